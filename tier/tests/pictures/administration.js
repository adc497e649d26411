// The pictures of Administration.

import { readFileSync } from "node:fs";
import { fill, press, see } from "../harness/browser/chromium.js";
import { openQueue, pageForm } from "../harness/browser/page-form.js";
import { addTouchpoint, openTouchpoint } from "../harness/browser/touchpoint-page.js";

const SHORT = { height: 720 };

const rowsLoaded = (page) => page.locator("tbody tr").nth(1).waitFor();

/** @type {Record<string, import("./main.js").Picture>} */
export const ADMINISTRATION = {
  admin: { path: "/admin/queues", hasVariants: true, steps: (page) => see(page, "Longest idle") },
  queue: {
    path: "/admin/queues",
    async steps(page) {
      await openQueue(page, "Support", "General");
      await pageForm(page).waitFor();
    },
  },
  "used-by": {
    path: "/admin/queues",
    async steps(page) {
      await press(page.getByRole("row", { name: "Orders" }), "Delete");
      await see(page, "Used by");
    },
  },
  people: { path: "/admin/people", steps: rowsLoaded },
  teams: { path: "/admin/teams", size: SHORT, steps: (page) => see(page, "Valencia") },
  roles: { path: "/admin/roles", steps: (page) => see(page, "Planner") },
  provisioning: { path: "/admin/provisioning", steps: (page) => see(page, "New mapping") },
  "group-mapping": {
    path: "/admin/provisioning",
    async steps(page) {
      await press(page, "New mapping");
      await fill(pageForm(page), { Group: "CC Team *" });
    },
  },
  statuses: { path: "/admin/statuses", steps: (page) => see(page, "Add a status") },
  "sign-in-rule": { path: "/admin/sign-in", size: { height: 1060 }, steps: (page) => see(page, /^Save$/) },
  "api-key": {
    path: "/admin/api-keys",
    async steps(page) {
      await press(page, "New key");
      await fill(pageForm(page), { Name: "Intranet", Role: "Read-only" });
    },
  },
  touchpoints: { path: "/admin/touchpoints", steps: rowsLoaded },
  "channel-gallery": { path: "/admin/touchpoints/new", steps: (page) => see(page, "WhatsApp") },
  "channel-weights": { path: "/admin/weights", size: { height: 900 }, steps: (page) => see(page, "WhatsApp") },
  settings: { path: "/admin/settings", steps: (page) => see(page, /^Save$/) },
  "case-settings": { path: "/admin/cases", steps: (page) => see(page, /^Save$/) },
  "sla-policies": { path: "/admin/sla", size: SHORT, steps: (page) => see(page, "Complaints") },
  fields: { path: "/admin/fields", size: SHORT, steps: (page) => see(page, "Topic") },
  macros: { path: "/admin/macros", size: SHORT, steps: (page) => see(page, "Ask the workshop") },
  "daily-limits": { path: "/admin/daily-limits", size: { height: 900 }, steps: rowsLoaded },
  connections: { path: "/admin/connections", size: SHORT, steps: (page) => see(page, "Help desk (simulated)") },
  automations: { path: "/admin/rules", size: SHORT, steps: (page) => see(page, "Last run") },
  "automation-log": { path: "/admin/runs", steps: rowsLoaded },
  bot: {
    path: "/admin/bots",
    async steps(page) {
      await page.getByRole("link", { name: "Spoke" }).click();
      await see(page, "Greeting");
    },
  },
  "opening-hours": {
    path: "/admin/hours",
    async steps(page) {
      await press(page, "New opening hours");
      await press(page.getByRole("group", { name: "Special dates" }), /^Add/);
      const newYear = `${new Date().getFullYear() + 1}-01-01`;
      await fill(pageForm(page), { Name: "Shop hours", "Time zone": "Europe/Madrid", Date: newYear });
    },
  },
  templates: {
    path: "/admin/templates",
    async steps(page) {
      await page.getByRole("link", { name: "Greeting" }).click();
      await pageForm(page).waitFor();
    },
  },
  "reporting-key": {
    path: "/admin/report-keys",
    async steps(page) {
      await press(page, "New key");
      await fill(pageForm(page), { Name: "Power BI", Support: true });
    },
  },
  health: {
    path: "/admin/touchpoints",
    async steps(page) {
      await openTouchpoint(page, "Shop WhatsApp", "Health");
      await press(page, "Test");
      await see(page, "The test has passed");
    },
  },
  "whatsapp-settings": {
    path: "/admin/touchpoints",
    async steps(page) {
      await openTouchpoint(page, "Shop WhatsApp", "Settings");
      await fill(page, { "WhatsApp Business account ID": "100000000000003", "App ID": "100000000000004" });
    },
  },
  "widget-editor": {
    path: "/admin/touchpoints",
    async steps(page) {
      await openTouchpoint(page, "Shop website", "Widget");
      await see(page.frameLocator("iframe"), "How can we help?");
    },
  },
  "widget-topics": {
    path: "/admin/touchpoints",
    async steps(page) {
      await addTouchpoint(page, "Chat", { Name: "Help centre", Support: true });
      const topics = page.getByRole("group", { name: "Topics" });
      for (const topic of [{ Topic: "My order" }, { Topic: "Repairs", Queue: "Workshop" }]) {
        await press(topics, "Add topic");
        await fill(topics, topic);
      }
      await topics.getByText("Translations").last().click();
      await fill(topics, { Español: "Reparaciones", Deutsch: "Reparaturen" });
      await press(page.frameLocator("iframe"), "Repairs");
      await topics.evaluate((element) => element.scrollIntoView({ block: "center" }));
    },
  },
  "mailbox-settings": {
    path: "/admin/touchpoints",
    async steps(page) {
      await addTouchpoint(page, "E-mail", { Name: "Support mailbox", Support: true });
      // The form is never saved, so these servers are not contacted.
      await fill(page, {
        "E-mail address": "support@example.com",
        "IMAP server": "imap.example.com",
        "SMTP server": "smtp.example.com",
      });
    },
  },
  import: {
    path: "/admin/import/people",
    async steps(page) {
      const [download] = await Promise.all([
        page.waitForEvent("download"),
        page.getByText("Sample file", { exact: true }).click(),
      ]);
      const buffer = readFileSync(await download.path());
      await page.locator("input[type=file]").setInputFiles({ name: "people.csv", mimeType: "text/csv", buffer });
      await page.getByLabel("Create 1 missing queue").click();
      await see(page, "Import 4 rows");
      await press(page, /^New \d/);
    },
  },
  "audit-log": {
    path: "/admin/audit",
    async steps(page) {
      const { origin } = new URL(page.url());
      const call = (name, data) => page.request.post(`${origin}/api/${name}`, { data, headers: { origin } });
      const { id } = await (await call("teams/save", { team: { name: "Weekend" } })).json();
      await call("teams/save", { team: { id, name: "Weekends and holidays" } });
      await call("settings/save", { settings: { retention_days: 730 }, original: { retention_days: 0 } });
      await call("sign-in-limits/save", { idle_minutes: 60, longest_hours: 12 });
      await page.reload();
      await rowsLoaded(page);
    },
  },
};
