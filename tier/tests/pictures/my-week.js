// The pictures of an agent's schedule, and of the planner's requests. They have a workspace of their own.

import { button, see } from "../harness/browser/chromium.js";
import { company } from "../harness/company.js";
import { date, days, draft, publish, shift, week } from "../planning/published-week.js";

let workspace;

async function createWorkspace(page) {
  const session = (await page.context().cookies()).find(({ name }) => name === "centralita");
  const account = { web: new URL(page.url()).origin, cookie: `centralita=${session.value}` };
  const { admin, agent, domain } = await company(account, { name: "Customer care" });
  const [ana, ben, eva] = await Promise.all(["Ana Ruiz", "Ben Carter", "Eva Novak"].map((name) => agent(name)));
  await draft(
    admin,
    ana,
    [0, 1, 2, 3, 4].map((day) => shift(day, 8)),
  );
  await draft(
    admin,
    ben,
    [1, 2, 3, 4, 5].map((day) => shift(day, 10)),
  );
  await draft(
    admin,
    eva,
    [0, 1, 2, 3, 4].map((day) => shift(day, 9)),
  );
  await publish(admin);

  await admin.call("planning/leave/enter", { agent: ana.agent, leave: { kind: "training", dates: days(4) } });
  await eva.call("my-week/ask-leave", { kind: "holiday", dates: days(3, 4), note: "My sister's wedding" });
  await ben.call("my-week/ask-leave", { kind: "holiday", dates: days(21, 27) });
  const swap = await ana.call("my-week/ask-swap", { colleague: ben.agent, given: shift(2, 8), taken: shift(2, 10) });
  await ben.call("my-week/accept-swap", swap);
  await ana.call("my-week/save-wishes", {
    days_off: [date(11)],
    preferred_hours: { start_minute: 480, end_minute: 1020 },
  });
  return { domain, session, agentSession: { ...session, value: ana.cookie.split("=")[1] } };
}

async function openRequests(page) {
  workspace ??= await createWorkspace(page);
  await page.goto(`/planning/requests?domain=${workspace.domain}`);
  await see(page, "wedding");
}

/** @type {Record<string, import("./main.js").Picture>} */
export const MY_WEEK = {
  requests: { path: "/planning/requests", size: { height: 520 }, steps: openRequests },
  "leave-review": {
    path: "/planning/requests",
    async steps(page) {
      await openRequests(page);
      await button(page, "Review").first().click();
      await see(page, "Shifts that will be removed");
    },
  },
  "my-schedule": {
    path: "/planning/requests",
    async steps(page) {
      workspace ??= await createWorkspace(page);
      await page.context().addCookies([workspace.agentSession]);
      await page.goto(`/schedule?week=${week}`);
      await see(page, "Swap requested");
    },
    after: (page) => page.context().addCookies([workspace.session]),
  },
};
