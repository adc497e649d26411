// The pictures of Cases, Live, Reports and History.

import { fill, press, see, submit } from "../harness/browser/chromium.js";

const chartsLoaded = (page) => page.locator(".board:not([aria-busy=true]) chart-view svg").first().waitFor();

/** @type {Record<string, import("./main.js").Picture>} */
export const SUPERVISION = {
  cases: {
    path: "/cases",
    hasVariants: true,
    async steps(page) {
      await page.getByRole("link", { name: /^All unsolved \d/ }).click();
      await page.getByRole("table", { name: "All unsolved" }).waitFor();
      await page.waitForLoadState("networkidle");
    },
  },
  live: { path: "/live", size: { height: 1100 }, hasVariants: true, steps: (page) => see(page, /^ASA$/) },
  "team-report": { path: "/reports/teams", size: { height: 560 }, steps: (page) => see(page, "Valencia") },
  wallboard: { path: "/try/wallboard", size: { height: 810 }, steps: (page) => see(page, "Available agents") },
  "wallboard-links": { path: "/live/links", size: { height: 720 }, steps: (page) => see(page, "Support floor") },
  reports: {
    path: "/reports/overview",
    size: { height: 1160 },
    hasVariants: true,
    async steps(page) {
      await see(page, "Figures as of");
      await chartsLoaded(page);
    },
  },
  "quality-report": {
    path: "/reports/quality-dashboard",
    size: { height: 1074 },
    async steps(page) {
      await see(page, "Figures as of");
      await page.getByText("still being processed").waitFor({ state: "hidden", timeout: 120_000 });
      await chartsLoaded(page);
    },
  },
  "report-builder": {
    path: "/reports",
    size: { height: 1160 },
    async steps(page) {
      await press(page, "New report");
      await fill(page, { "Service level": true });
      await press(page, "Combo");
      await see(page.locator(".board"), "right axis");
      await chartsLoaded(page);
    },
    after: (page) => press(page, "Cancel"),
  },
  "report-pivot": {
    path: "/reports",
    size: { height: 720 },
    async steps(page) {
      await press(page, "New report");
      await fill(page, {
        Period: "Last 30 days",
        Offered: true,
        "Service level": true,
        "Inbound conversations": false,
      });
      await fill(page, { "Grouping 1": "Queue", "Grouping 2": "Channel", "Grouping 3": "Week" });
      await press(page, "Pivot table");
      await press(page, "Save");
      await submit(page, { Name: "Service by queue and channel" });
      await see(page, "Print");
      await see(page, "Subtotal");
      await page.locator(".toast").waitFor({ state: "hidden" });
    },
  },
  "report-schedule": {
    path: "/reports/queues",
    size: { height: 1040 },
    async steps(page) {
      await press(page, "More");
      await page.getByText("Send by e-mail…").click();
      await see(page.locator(".page-form"), "When");
    },
  },
  history: { path: "/history", hasVariants: true, steps: (page) => page.locator("tbody a").first().waitFor() },
  "set-aside": { path: "/history/set-aside", size: { height: 480 }, steps: (page) => see(page, "12 helmets") },
};
