// The screens that each role gets, and a team lead's day.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { before, describe, it } from "node:test";
import { assertAccessible, button, fill, idle, needsBrowser, press, see } from "../harness/browser/chromium.js";
import { eventuallyEqual } from "../harness/browser/eventually.js";
import { blankPage, goTo, openHistory } from "../harness/browser/navigation.js";
import { companyWithClock } from "../harness/clock.js";
import { company, PASSWORD, signIn, user } from "../harness/company.js";
import { until } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";
import { publish } from "../knowledge/library.js";

const account = sharedAccount();
const MINUTE_MS = 60_000;

const inDomain = (firm, role) => ({ role, scope: "domains", ids: [firm.domain] });

/** A user without a desk, who holds only this role, or none. */
async function holderOf(firm, role) {
  const email = `${randomUUID()}@example.com`;
  const holder = { name: "Sam", email, role: "none", domains: [firm.domain] };
  const { id } = await firm.admin.call("users/save", { user: holder, password: PASSWORD });
  if (role) await firm.admin.call("people/add-role", { people: [id], assignment: inDomain(firm, role) });
  const cookie = await signIn(account.web, "password", { email, password: PASSWORD });
  return { id, ...user({ web: account.web, cookie }, firm.domain) };
}

async function addTeam(firm, name, members, leads = []) {
  const { id } = await firm.admin.call("teams/save", { team: { name, leads: leads.map((lead) => lead.id) } });
  await firm.admin.call("people/set-team", { people: members.map((member) => member.id), team: id });
  return id;
}

/** The agent ends a conversation with one customer, and keeps one with another. */
async function serve(firm, agent, queue, [ended, open]) {
  const desk = await agent.desk();
  const app = await firm.app({}, { to_queue: { ...firm.offered.to_queue, queues: [queue] } });
  async function begin(customer) {
    await app.begin(customer, "Hello");
    return until(() => desk.work.find(({ name }) => name === customer));
  }
  const { routing } = await begin(ended);
  await firm.admin.call("Supervisor/ForceClose", { conversation: routing, reason: "Done" });
  await begin(open);
  await firm.settle();
  return desk;
}

const menuOf = (page) => page.getByRole("navigation", { name: "Screens" }).getByRole("link");
const open = (page, screen) => menuOf(page).filter({ hasText: screen }).click();
const row = (page, table, name) => page.getByRole("table", { name: table }).getByRole("row", { name });
const buttonsIn = (scope) => scope.getByRole("button").evaluateAll((all) => all.map((one) => one.textContent));

/** Each ends when the screen has shown what its requests bring. */
const VISITS = {
  Desk: (page) => page.getByLabel("Status").waitFor(),
  async Cases(page) {
    await page.getByRole("link", { name: /^All unsolved \d/ }).click();
    await page.getByRole("table", { name: "All unsolved" }).waitFor();
    await page.getByRole("table", { name: "All unsolved" }).getByRole("link").first().click();
    await see(page.getByRole("group", { name: "Messages" }), "Hello");
  },
  Live: (page) => row(page, "Agents", "Ana").waitFor(),
  async Reports(page) {
    await page.getByRole("link", { name: /^Overview/ }).click();
    await see(page, "Figures as of");
  },
  async History(page) {
    await page.getByRole("link", { name: "Carla" }).click();
    await see(page.getByRole("region", { name: "Contact" }), "Touchpoint");
  },
  async Contacts(page) {
    await page.getByRole("searchbox").fill("Carla");
    await page.getByRole("link", { name: "Carla" }).first().click();
    await page.locator(".case-timeline section").first().waitFor();
  },
  async Knowledge(page) {
    for (const name of ["Missing articles", "Measures"]) {
      await page.getByRole("link", { name, exact: true }).click();
      await page.locator(".knowledge-content > :visible").first().waitFor();
    }
  },
  async Planning(page) {
    await page.locator(".planning-content > :visible").first().waitFor();
    await page.getByRole("link", { name: "What if", exact: true }).click();
    await page.locator(".planning-content > :visible").first().waitFor();
  },
  People: (page) => see(page.getByRole("table"), "Ana"),
  async Flows(page) {
    await press(page, "New flow");
    await fill(page, { Name: "Welcome" });
    await press(page, "Create");
    await button(page, "Publish").waitFor();
  },
  async Administration(page) {
    for (const name of ["Templates", "Bots"]) {
      await page.getByRole("link", { name, exact: true }).click();
      await page.getByRole("heading", { name, level: 1 }).waitFor();
      await page.locator("main .card").first().waitFor();
    }
  },
};

describe("each role's screens open without a refused request", needsBrowser, () => {
  const ALL_THAT_READ = ["Cases", "Live", "Reports", "History", "Contacts", "People"];
  const actions = (page) => buttonsIn(page.locator(".head .actions"));
  const onlyReads = async (page) => assert.deepEqual(await actions(page), ["Download"]);
  let firm;
  let lead;
  let leadWithDesk;

  /** Opens each screen of the menu. `checks` has further steps for some of them. */
  async function visitAll(holder, screens, checks = {}) {
    const [page, refused] = [await blankPage(account.web, holder), []];
    page.on("response", (answer) => answer.status() >= 400 && refused.push(`${answer.status()} ${answer.url()}`));
    await page.goto(`${account.web}/?domain=${firm.domain}`);
    await see(page, screens[0]).catch((error) => assert.fail(`${error.message}\nRefused: ${refused}`));
    await eventuallyEqual(() => menuOf(page).locator(".name").allTextContents(), screens);
    for (const screen of screens) {
      await open(page, screen);
      await VISITS[screen](page);
      await idle(page);
      await checks[screen]?.(page);
    }
    assert.deepEqual(refused, []);
  }

  before(async () => {
    firm = await company(account);
    const ana = await firm.agent("Ana", [firm.billing]);
    [lead, leadWithDesk] = [await holderOf(firm), await firm.agent("Lena")];
    await addTeam(firm, "North", [ana], [lead, leadWithDesk]);
    await serve(firm, ana, firm.billing, ["Carla", "Diego"]);
  });

  it("a team lead can step into her team's conversations", () =>
    visitAll(lead, ALL_THAT_READ, { History: (page) => button(page, "Note").waitFor() }));

  it("a team lead with a desk keeps her own history", () =>
    visitAll(leadWithDesk, ["Desk", ...ALL_THAT_READ], {
      async History(page) {
        await press(page, "Back");
        await page.getByRole("link", { name: "My own conversations" }).click();
        await see(page, "Nothing matches");
      },
    }));

  it("a planner sees figures, and no conversations", async () =>
    visitAll(await holderOf(firm, "planner"), ["Live", "Reports", "Planning", "People"], {
      async Live(page) {
        assert.equal(await page.getByRole("region", { name: "Conversations" }).count(), 0);
        assert.deepEqual(await buttonsIn(row(page, "Agents", "Ana")), []);
        assert.deepEqual(await buttonsIn(row(page, "Queues", "Billing")), ["Billing", "More"]);
      },
      Reports: async (page) => assert.equal(await page.locator("a[href*='/behind']").count(), 0),
    }));

  it("an author has articles, flows, bots and templates", async () =>
    visitAll(await holderOf(firm, "author"), ["Knowledge", "Flows", "Administration"]));

  it("a reviewer reads conversations", async () =>
    visitAll(await holderOf(firm, "reviewer"), ["Cases", "Reports", "History", "Contacts"], { History: onlyReads }));

  it("a read-only user is offered no change", async () =>
    visitAll(
      await holderOf(firm, "read_only"),
      ["Cases", "Live", "Reports", "Planning", "History", "Contacts", "People"],
      {
        Cases: async (page) => assert.deepEqual(await actions(page), []),
        async Live(page) {
          await row(page, "Conversations", "Diego").waitFor();
          assert.deepEqual(await buttonsIn(row(page, "Conversations", "Diego")), ["Copy details"]);
          assert.equal(await page.locator(".widget").locator("input, select").count(), 0);
        },
        History: onlyReads,
      },
    ));
});

describe("the menu", needsBrowser, () => {
  it("follows a change of rights, and without any leaves a way to sign out", async () => {
    const firm = await company(account);
    await publish(firm.admin, { title: "Refunds", body: "Ask first.", audience: "staff" });
    const sam = await holderOf(firm);
    const page = await sam.page("/live");
    await see(page, "Ask an administrator to give you a role");
    await assertAccessible(page);
    await press(page, "Account");
    await see(page, "This browser");
    await page.keyboard.press("Escape");
    const change = { people: [sam.id], assignment: inDomain(firm, "planner") };
    await firm.admin.call("people/add-role", change);
    await page.getByRole("heading", { name: "Live", level: 1 }).waitFor();
    await firm.admin.call("people/remove-role", change);
    await press(page, "Sign out");
    await button(page, "Sign in").waitFor();
  });
});

describe("teams and own statuses", needsBrowser, () => {
  it("show a lead her own team, with an agent who is over her lunch", async () => {
    const firm = await companyWithClock();
    const [ana, ben, lena] = [
      await firm.agent("Ana", [firm.billing]),
      await firm.agent("Ben"),
      await firm.agent("Lena", []),
    ];
    const eva = await firm.agent("Eva", []);
    const north = await addTeam(firm, "North", [ana, eva], [lena]);
    await addTeam(firm, "South", [ben]);
    const lunch = { name: "Lunch: first shift", colour: "blue", expected_minutes: 30 };
    const training = { name: "Training", colour: "purple", expected_minutes: 120 };
    await firm.admin.call("statuses/save", { statuses: [lunch, training] });
    const anasDesk = await serve(firm, ana, firm.billing, ["Carla", "Diego"]);
    await serve(firm, ben, firm.support, ["Olga", "Pablo"]);
    await anasDesk.command("SetPresence", { intent: { unavailable: { reason: "Training" } } });

    const desk = await eva.page("/desk", { viewport: { width: 390, height: 780 } });
    const menu = desk.getByLabel("Status", { exact: true });
    await menu.selectOption({ label: lunch.name });
    await see(desk.getByRole("timer"), /^\d+ of 30 min$/);
    await eventuallyEqual(
      () => menu.locator("option").allTextContents(),
      ["Available", "Finishing up", lunch.name, "Training"],
    );

    await firm.settle();
    await firm.advance(45 * MINUTE_MS);
    // A page learns the server's time with each change of the workspace.
    await firm.admin.call("statuses/save", {
      statuses: [
        { ...lunch, reason: lunch.name, colour: "purple" },
        { ...training, reason: training.name },
      ],
    });
    await desk.getByRole("timer", { name: /longer than expected/ }).waitFor();
    await assertAccessible(desk);

    const page = await lena.page("/live");
    await see(row(page, "Agents", "Ana"), "of 2 h");
    await see(row(page, "Agents", /Eva North/), /\d+ min over/);
    await row(page, "Conversations", "Diego").waitFor();
    await eventuallyEqual(
      () => page.locator(".widget h2").allTextContents(),
      ["Needs attention", "Teams", "Agents", "Conversations"],
    );
    await idle(page);
    assert.equal(await page.getByText(/\b(Ben|Pablo)\b/).count(), 0);
    // She is past the general threshold for breaks, but within her status's length.
    assert.equal(await row(page, "Agents", "Ana").getByText("Warning").count(), 0);
    await assertAccessible(page);
    await press(page, "Over the expected length 1");
    await row(page, "Agents", "Ana").waitFor({ state: "detached" });
    await fill(page, { "Filter by status": "Training (1)" });
    await row(page, "Agents", "Eva").waitFor({ state: "detached" });
    await row(page, "Agents", "Ana").waitFor();

    await open(page, "History");
    await row(page, "History", "Carla").waitFor();
    assert.equal(await row(page, "History", "Olga").count(), 0);
    await open(page, "Reports");
    await see(page, "Figures of your teams");
    await page.locator("a[href^='/reports/teams']").click();
    await page.getByRole("rowheader", { name: "North" }).waitFor();
    assert.equal(await page.getByRole("rowheader", { name: "South" }).count(), 0);

    const admin = await firm.admin.page("/live");
    await row(admin, "Conversations", "Diego").waitFor();
    await fill(admin, { Team: "South" });
    await row(admin, "Conversations", "Diego").waitFor({ state: "detached" });
    await row(admin, "Agents", "Ana").waitFor({ state: "detached" });
    await row(admin, "Agents", "Ben").waitFor();
    await openHistory(admin);
    await row(admin, "History", "Carla").waitFor();
    await fill(admin, { Team: "South" });
    await row(admin, "History", "Carla").waitFor({ state: "detached" });
    await row(admin, "History", "Olga").waitFor();

    await open(admin, "Cases");
    await admin.getByRole("link", { name: /^All unsolved \d/ }).click();
    await row(admin, "All unsolved", "Pablo").waitFor();
    await press(admin, "Filter");
    await press(admin.getByRole("dialog"), "Team");
    await press(admin.getByRole("dialog"), "North");
    await row(admin, "All unsolved", "Pablo").waitFor({ state: "detached" });
    await press(admin, "Save as a new view");
    await fill(admin, { Name: "North’s cases" });
    await press(admin.getByRole("dialog"), "Save");
    await row(admin, "North’s cases", "Diego").waitFor();
    await button(admin, "Remove Team: North").waitFor();

    await goTo(admin, "/reports/teams", { team: north });
    await button(admin, "Team: North").waitFor();
    await admin.getByRole("rowheader", { name: "North" }).waitFor();
    assert.equal(await admin.getByRole("rowheader", { name: "South" }).count(), 0);

    await firm.admin.call("statuses/save", { statuses: [] });
    await desk.getByRole("timer").waitFor({ state: "detached" });
    await eventuallyEqual(() => menu.locator("option:checked").textContent(), lunch.name);
  });
});
