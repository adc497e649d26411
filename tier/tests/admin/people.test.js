// People, queues' members, long lists and the audit log.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { describe, it } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { staff as sentences } from "../../pages/texts/en/audit.js";
import { staff as spanishSentences } from "../../pages/texts/es/audit.js";
import { identityProvider } from "../harness/auth/scim.js";
import {
  assertAccessible,
  button,
  fill,
  needsBrowser,
  newPage,
  press,
  see,
  submit,
} from "../harness/browser/chromium.js";
import { eventuallyEqual, eventuallyMatch } from "../harness/browser/eventually.js";
import { pageModule } from "../harness/browser/modules.js";
import { pageForm, saveForm } from "../harness/browser/page-form.js";
import { simulatedMailbox } from "../harness/cases/company.js";
import { company, PASSWORD, request, setUp, signIn, user } from "../harness/company.js";
import { assignment, withOrganisation } from "../harness/organisation.js";
import { directoryOf } from "../harness/pages/import-modules.js";
import { addPeople, addQueues } from "../harness/people.js";
import { ROOT } from "../harness/processes.js";
import { reviewingCompany } from "../harness/reports/quality-reviews.js";
import { sharedAccount } from "../harness/shared-account.js";
import { runSql } from "../harness/store/sql.js";
import { apiClient } from "../integrations/rest-api.js";
import { draft, publish, shift, week } from "../planning/published-week.js";

const row = (page, name) => page.getByRole("row", { name });
const go = (page, name) => page.getByRole("link", { name, exact: true }).click();
const names = (page) => page.locator("td.tick + td").evaluateAll((all) => all.map((one) => one.firstChild.textContent));
const shows = (page, wanted) => eventuallyEqual(() => names(page), wanted);
const agentsOf = async ({ admin }) => (await admin.call("Admin/ListAgents", { limit: 1000 })).agents;
const address = (name) => `${name}@${crypto.randomUUID().slice(0, 8)}.example`;

/** Time for a reload that must not happen. */
const RELOAD_MS = 1500;

/** Opens a page. `gainsDesk` waits until it is told that its administrator has a desk. */
async function watchedPage(firm, path) {
  const page = await firm.admin.page(path);
  const session = await pageModule(page, "shell/session.js");
  const hasDesk = () => session.evaluate(({ directory }) => Boolean(directory.agent));
  return { page, gainsDesk: () => eventuallyEqual(hasDesk, true) };
}

it("each audited call has its sentence in both languages", () => {
  const table = readFileSync(`${ROOT}docs/reference/access.md`, "utf8");
  const actions = [...table.matchAll(/^\| `(?:GET|POST) \/api\/(\S+)` \|.* yes \|[^|]*\|$/gm)].map(
    ([, action]) => action,
  );
  assert.ok(actions.length > 50);
  assert.deepEqual(
    actions.filter((action) => !sentences[`audit_action.${action}`] || !spanishSentences[`audit_action.${action}`]),
    [],
    "add the text audit_action.ENDPOINT to audit.js in both languages",
  );
  assert.equal(spanishSentences["audit_action.templates/delete"], "Eliminó una plantilla");
});

describe("people", () => {
  const account = sharedAccount();

  it("one form makes a person, who chooses a password by the link and has a desk", needsBrowser, async () => {
    const [firm, email] = [await company(account), address("nuria")];
    const page = await firm.admin.page("/admin/users");
    const dialog = page.getByRole("dialog");
    await button(page, "New person").waitFor();
    await page.keyboard.press("Alt+N");
    await press(pageForm(page), "Add");
    await fill(pageForm(page), {
      Name: "Nuria Gil",
      "E-mail": email,
      Billing: true,
      Skill: "es",
      "Level, 1 to 100": "80",
    });
    await fill(pageForm(page), { "Language for e-mails": "Español", "Show display name, capacity and channels": true });
    await fill(pageForm(page), { "Display name": "Nuria" });
    await assertAccessible(page);
    await press(pageForm(page), "Save");
    const field = page.getByRole("textbox", { name: "Nuria Gil" });
    const link = await field.inputValue();
    await assertAccessible(page);
    assert.equal(await field.evaluate((input) => input.scrollLeft), 0, "the link's beginning shows");
    await press(dialog, "Close");
    await row(page, /Nuria Gil.*Agent Billing Invited/).waitFor();
    const [{ settings, skills }, ...others] = await agentsOf(firm);
    assert.deepEqual(
      [settings.name, settings.queues, skills, others],
      ["Nuria", [firm.billing], [{ name: "es", level: 80 }], []],
    );

    const nuria = await newPage();
    await nuria.goto(link);
    await see(nuria, "Te damos la bienvenida, Nuria Gil");
    await assertAccessible(nuria);
    await nuria.keyboard.type(`${PASSWORD}\n`);
    await nuria.getByLabel("Estado").waitFor();
    await nuria.goto(link);
    await see(nuria, "ya se usó o ha caducado");
    await press(nuria, "¿Has olvidado tu contraseña?");
    await see(nuria, "Pide a un administrador");
    assert.equal((await firm.admin.call("people", { filter: { search: email } })).rows[0].state, "active");
  });

  it("a half-done save is fixed by the next, and a refused one leaves nothing", async () => {
    const [firm, email] = [await company(account), address("ana")];
    const save = (more, desk) =>
      firm.admin.call("people/save", {
        user: { name: "Ana", email },
        desk: { name: "Ana", queues: [firm.support], ...desk },
        ...more,
      });
    await assert.rejects(save({ password: "short" }), { code: "short_password" });
    await assert.rejects(save({ user: { name: "Ana", email: "admin@example.com" } }), { code: "email_taken" });
    assert.deepEqual(await agentsOf(firm), []);
    await assert.rejects(save({}, { skills: [{ name: "es", level: 0 }] }), { status: 400 });
    const [half] = await agentsOf(firm);
    const { id } = await save();
    await assert.rejects(save(), { code: "email_taken" });
    assert.equal((await firm.admin.call("people/get", { id })).user.agent, half.id);
    assert.equal((await agentsOf(firm)).length, 1);
    await save({ user: { name: "Ana", email: address("namesake") } });
    assert.equal((await agentsOf(firm)).length, 2);
    await save({ user: { id, name: "Ana", email, role: "supervisor" }, desk: null });
    assert.ok((await agentsOf(firm)).every((agent) => agent.id !== half.id));
  });

  it("an agent of another service is listed, keeps its other settings, and gets a sign-in", needsBrowser, async () => {
    const [firm, email] = [await company(account), address("remote")];
    const caps = [{ channel: "CHANNEL_CHAT", conversations: 2 }];
    await firm.admin.call("Admin/CreateAgent", { settings: { name: "Remote", caps, channels: ["CHANNEL_CHAT"] } });
    await firm.admin.call("Admin/CreateAgent", { settings: { name: "Spare" } });
    const page = await firm.admin.page("/admin/agents");
    await press(row(page, "Spare"), "Delete");
    await submit(page, {}, "Delete");
    await press(row(page, /Remote.*No sign-in/), "Edit");
    await saveForm(page, { Support: true });
    await press(row(page, /Remote Support No sign-in/), "Edit");
    await page.getByRole("textbox", { name: "E-mail" }).fill(email);
    await page.keyboard.press("Tab");
    await saveForm(page, { Password: PASSWORD });
    await row(page, /Remote .* Agent Support Never signed in/).waitFor();
    const [{ settings }, ...others] = await agentsOf(firm);
    assert.deepEqual([settings.caps, settings.channels, others], [caps, ["CHANNEL_CHAT"], []]);
    await signIn(account.web, "password", { email, password: PASSWORD });
  });

  it("the list pages, sorts, searches and filters, and changes all that it finds", needsBrowser, async () => {
    const firm = await company(account);
    const queues = await addQueues(firm.admin, 58);
    const people = await addPeople(firm.admin, 60, (at) => (at < 2 ? [queues.get("Rentals 3")] : []));
    const page = await firm.admin.page("/admin/people");
    const [search, dialog] = [page.getByRole("searchbox", { name: "Search", exact: true }), page.getByRole("dialog")];
    await see(page, "1–50 of 61");
    await press(page, "Next page");
    await see(page, "51–61 of 61");
    await press(page, "Sort by Name");
    await eventuallyMatch(async () => (await names(page))[0], /^Tere/);
    await press(page, "Sort by Name");
    for (const [typed, found] of [
      [people[41].email, [people[41].name]],
      ["rentals", [people[0].name, people[1].name]],
    ]) {
      const { rows } = await firm.admin.call("people", { filter: { search: typed, order: "name" } });
      assert.deepEqual(
        rows.map(({ name }) => name),
        found,
      );
    }
    await search.fill("EMILE rossi");
    await shows(page, ["Émile Rossi 5"]);
    // The address keeps the search.
    await go(page, "Teams");
    await button(page, "New team").waitFor();
    await page.goBack();
    await shows(page, ["Émile Rossi 5"]);

    await search.fill("");
    await see(page, "1–50 of 61");
    await fill(page, { "Filter by sign-in": "Never signed in" });
    await see(page, "1–50 of 60");
    await page.getByLabel("Select this page").check();
    await press(page, "Select all 60");
    await see(page, "60 selected");
    await assertAccessible(page);
    await press(page, "Add to queues");
    await dialog.waitFor();
    const offered = await dialog.locator(".choices label").allTextContents();
    assert.deepEqual([offered.length, ...offered.slice(0, 3)], [60, "Billing", "Invoices 1", "Invoices 2"]);
    await page.keyboard.type("orders 1\ntrade 2\n");
    await assertAccessible(page);
    await page.keyboard.press("Enter");
    await see(page, "60 changes were made.");
    const wanted = [queues.get("Orders 1"), queues.get("Trade 2")];
    assert.ok((await agentsOf(firm)).every(({ settings }) => wanted.every((id) => settings.queues.includes(id))));

    await page.locator(".selection").waitFor({ state: "detached" });
    await page.getByLabel("Select this page").check();
    await press(page.locator(".selection"), "Invite");
    await button(dialog, "Copy all, with the addresses").waitFor();
    await press(dialog, "Close");
    await see(page, "1–10 of 10");

    await fill(page, { "Filter by sign-in": "Any sign-in", "Filter by queue": "Rentals 3" });
    await shows(page, [people[0].name, people[1].name]);
    await search.focus();
    for (const key of ["ArrowDown", "Space", "ArrowDown", "Space"]) await page.keyboard.press(key);
    await press(page, "More");
    await press(dialog, "Set role");
    await page.getByRole("dialog", { name: "Set role" }).waitFor();
    await submit(page, { Role: "Supervisor" });
    await row(page, /Ben Okafor 2.*Supervisor/).waitFor();
    await page.getByLabel("Ben Okafor 2: select").check();
    await press(page, "More");
    await press(dialog, "Disable");
    await press(page.getByRole("dialog", { name: "Disable" }), "Disable");
    await press(page.getByRole("dialog", { name: "What they still hold" }), "Close");
    await row(page, /Ben Okafor 2.*Disabled/).waitFor();
    await page.getByLabel("Ana Ruiz 1: select").press("Enter");
    await page.getByRole("heading", { name: "Ana Ruiz 1" }).waitFor();
    await press(page, "Cancel");
    await row(page, /Ben Okafor 2.*Disabled/).waitFor();
    await page.setViewportSize({ width: 390, height: 800 });
    await assertAccessible(page);
  });

  it("a change in bulk names whom it leaves out, and never locks its administrator out", async () => {
    const firm = await company(account);
    const { id: agent } = await firm.admin.call("Admin/CreateAgent", { settings: { name: "Remote" } });
    const [{ id }] = await addPeople(firm.admin, 1);
    const all = (await firm.admin.call("people/names")).map((one) => one.id);
    assert.equal(all.length, 3);
    const leftOut = await firm.admin.call("people/disable", { people: all });
    assert.deepEqual(leftOut.map(({ name, refusal }) => `${name} ${refusal.code}`).sort(), [
      "Admin own_user",
      "Remote no_sign_in",
    ]);
    assert.equal((await firm.admin.call("people/invite", { people: [id] }))[0].refusal.code, "person_disabled");
    assert.deepEqual(await firm.admin.call("people/enable", { people: [id] }), []);
    const tooMany = Array.from({ length: 51 }, (_, at) => `${at}`);
    await assert.rejects(firm.admin.call("people/enable", { people: tooMany }), { code: "too_many" });

    const stranger = await company(await setUp(account.web, await account.cluster.link(), address("stranger")));
    for (const call of ["people/disable", "people/reset", "people/join"]) {
      await assert.rejects(stranger.admin.call(call, { people: [id] }), { reason: "UNKNOWN" });
      await assert.rejects(stranger.admin.call(call, { people: [agent] }), { reason: "FORBIDDEN" });
    }
    const { names } = await stranger.admin.call("audit");
    assert.deepEqual([names[id], names[agent]], [undefined, undefined]);
  });

  it("a queue lists its members and takes many at once", needsBrowser, async () => {
    const firm = await company(account);
    await addPeople(firm.admin, 40);
    const { page, gainsDesk } = await watchedPage(firm, "/admin/queues");
    await go(row(page, "Billing"), "0 members");
    await see(page, "no members yet");
    await press(page, "Add people");
    await page.getByRole("dialog").waitFor();
    await page.keyboard.type("admin@\n.example");
    await press(page, "Select all 40");
    await assertAccessible(page);
    // The administrator gains a desk, so the page loads again, but only once the change has its answer.
    const steps = [];
    page.on("load", () => steps.push("reload"));
    await page.route("**/people/join?*", async (route) => {
      const [response] = await Promise.all([route.fetch(), gainsDesk()]);
      await sleep(RELOAD_MS);
      steps.push("answer");
      await route.fulfill({ response });
    });
    await press(page.getByRole("dialog"), "Add");
    await eventuallyEqual(() => steps, ["answer", "reload"]);
    await see(page, "1–41 of 41");
    await page.getByLabel("Admin: select").check();
    await press(page, "Remove from this queue");
    await see(page, "1–40 of 40");
    await assertAccessible(page);
    await go(page, "Back");
    await row(page, /Billing 40 members/).waitFor();
  });

  it("the report of a change that gives its administrator a desk stays until it is closed", needsBrowser, async () => {
    // The shared account's administrator may have a desk already.
    const firm = await company(await setUp(account.web, await account.cluster.link(), address("admin")));
    const { page, gainsDesk } = await watchedPage(firm, `/admin/queues/${firm.billing}/members`);
    await press(page, "Add people");
    await page
      .getByRole("dialog")
      .getByRole("checkbox", { name: /admin@/ })
      .check();
    const leftOut = [{ name: "Ana", refusal: { reason: "LIMIT", message: "She is in too many queues" } }];
    await page.route("**/people/join?*", async (route) => {
      const [response] = await Promise.all([route.fetch(), gainsDesk()]);
      await route.fulfill({ response, json: leftOut });
    });
    await press(page.getByRole("dialog"), "Add");
    await gainsDesk();
    await sleep(RELOAD_MS);
    await see(page.getByRole("dialog"), "She is in too many queues");
    await Promise.all([page.waitForEvent("load"), press(page.getByRole("dialog"), "Close")]);
    await row(page, /admin@/).waitFor();
  });

  it("invitations are all made, and their links stay, while their sender gains a desk", needsBrowser, async () => {
    const firm = await company(await setUp(account.web, await account.cluster.link(), address("admin")));
    const [admin] = (await firm.admin.call("people", { filter: {} })).rows;
    await addPeople(firm.admin, 12);
    const { page, gainsDesk } = await watchedPage(firm, "/admin/people");
    // The desk arrives during the first of two batches.
    async function joinBilling(route) {
      await firm.admin.call("people/join", { people: [admin.id], queues: [firm.billing] });
      await gainsDesk();
      await route.continue();
    }
    await page.route("**/people/invite?*", joinBilling, { times: 1 });
    await page.getByLabel("Select this page").check();
    await press(page.locator(".selection"), "Invite");
    await gainsDesk();
    await sleep(RELOAD_MS);
    await eventuallyEqual(() => page.locator(".given-link").count(), 12);
    await Promise.all([page.waitForEvent("load"), press(page.getByRole("dialog"), "Close")]);
  });

  it("queues are made many at once, told apart, and shown under their schedule", needsBrowser, async () => {
    const firm = await company(account);
    await firm.admin.call("Admin/CreateQueue", { settings: { name: "Billing" } });
    const page = await firm.admin.page("/admin/hours");
    await press(page, "New opening hours");
    await saveForm(page, { Name: "Office", "Search: Time zone": "madr" });
    await see(row(page, "Office Europe/Madrid"), "No queue yet");
    await go(page, "Queues");
    await press(page, "New queue");
    await fill(pageForm(page), { Name: "SUPPORT" });
    await press(page, "Save");
    await see(page, "This name is in use");
    await press(page, "Cancel");
    await press(page, "Add several queues");
    await submit(page, { Names: "Zone 10\n\n Zone 9 \nsupport\nzone 9" }, "Create");
    await see(page, "2 queues were created. 2 already existed.");
    await shows(page, ["Billing #2", "Billing #3", "Support", "Zone 9", "Zone 10"]);
    await press(page, "Sort by Wrap-up time");
    await shows(page, ["Billing #2", "Billing #3", "Zone 9", "Zone 10", "Support"]);
    await page.getByLabel("Zone 9: select").check();
    await page.getByLabel("Support: select").click({ modifiers: ["Shift"] });
    await press(page, "Opening hours");
    await submit(page, { "Opening hours": "Office" });
    await see(page, "3 changes were made.");
    await page.getByRole("searchbox").fill("office zone");
    await shows(page, ["Zone 9", "Zone 10"]);
    await assertAccessible(page);
    await go(page, "Opening hours");
    await row(page, /Office.*Support Zone 9 Zone 10/).waitFor();
    await go(page, "Queues");
    await page.getByRole("searchbox").fill("zone");
    await shows(page, ["Zone 9", "Zone 10"]);
    await page.getByLabel("Select this page").check();
    await press(page.locator(".selection"), "Delete");
    await press(page.getByRole("dialog"), "Delete");
    await see(page, "Nothing matches.");
    await go(page, "People");
    await fill(page, { "Filter by queue": "Billing #3" });
  });

  it("the audit log speaks in names, also of deleted things, filters, and links a close", needsBrowser, async () => {
    const firm = await company(account);
    const { admin } = firm;
    const { touchpoint, begin } = await firm.app();
    await begin("Carla", "Hello");
    await firm.settle();
    await admin.call("Supervisor/ForceClose", { conversation: (await firm.live())[0].routing, reason: "spam" });
    const [{ settings }] = (await admin.call("Admin/ListTouchpoints")).touchpoints;
    const bea = await firm.agent("Bea Audit");
    await admin.call("templates/save", { template: { name: "Farewell", texts: [{ text: "Bye" }] } });
    await admin.call("templates/delete", (await admin.call("templates"))[0]);
    await admin.call("Admin/DeleteQueue", { id: firm.billing });
    const contact = await admin.call("contacts/create", { name: "Xenia Private" });
    await admin.call("contacts/erase", contact);
    await request(`${account.web}/sign-in/password`, { email: bea.email, password: "not the password" });
    await bea.call("me/end-session");

    const page = await admin.page("/admin/audit");
    for (const entry of [
      new RegExp(`Changed a touchpoint’s settings ${settings.address} .*Admin`),
      /Deleted a template Farewell .*Name: Farewell → empty.* Admin/,
      /Deleted a queue Billing .*Admin admin@example.com 127.0.0.1/,
      "Erased a contact Contact Admin",
    ])
      await row(page, entry).waitFor();
    const savedUser = page.getByRole("row").filter({ hasText: "Saved a user" }).first();
    await eventuallyMatch(() => savedUser.innerText(), /Bea Audit.*admin@example.com.*Succeeded/s);
    assert.ok(!(await page.content()).includes(PASSWORD));
    assert.doesNotMatch(await page.getByRole("table").innerText(), new RegExp(`${touchpoint}|dom_|entrances/|Xenia`));
    await assertAccessible(page);
    await go(row(page, /Closed a conversation/), "Conversation");
    await see(page.getByRole("log"), "Hello");
    await page.goBack();

    const key = await firm.admin.call("report-keys/create", { name: "Leaked" });
    await firm.admin.call("report-keys/revoke", { id: key.id });
    await fill(page, { "Entry type": "All except sign-ins" });
    await row(page, /Leaked/)
      .first()
      .waitFor();
    await press(page, "By person");
    await page.getByRole("dialog").waitFor();
    await page.keyboard.type("leak\n");
    await see(page, "Nothing matches.");
    await page.getByRole("button", { name: "Leaked" }).waitFor();
    await press(page, "Show all people");
    await fill(page, { "Entry type": "All entries" });

    await press(page, "By person");
    await page.getByRole("dialog").waitFor();
    await page.keyboard.type("bea audit\n");
    const actions = () => page.locator("td:first-child").allTextContents();
    await eventuallyEqual(actions, ["Signed out", "Sign-in with a password", "Sign-in with a password"]);
    await row(page, /Bea Audit.*Wrong password/).waitFor();
    await fill(page, { "Entry type": "All except sign-ins" });
    await see(page, "Nothing matches.");
    await fill(page, { "Entry type": "Refusals", From: "2020-01-01" });
    await eventuallyEqual(actions, ["Sign-in with a password"]);
    const [file] = await Promise.all([page.waitForEvent("download"), press(page, "Download as CSV")]);
    assert.match(readFileSync(await file.path(), "utf8"), /^[^\n]*\n[^\n]*WRONG_PASSWORD[^\n]*\n$/);
    await fill(page, { Until: "2020-12-31" });
    await see(page, "Nothing matches.");
  });

  describe("a leaver", () => {
    const WHOLE = assignment("administrator", "account");

    async function createKeys(creator, name) {
      const api = await creator.call("api-keys/create", { name, assignment: WHOLE, days: 30 });
      return { api, reporting: await creator.call("report-keys/create", { name, access: "figures" }) };
    }

    async function revokeKeys(admin, { api, reporting }) {
      await admin.call("api-keys/revoke", { id: api.id });
      await admin.call("report-keys/revoke", { id: reporting.id });
    }

    const creatorsOf = async (admin, name) =>
      [...(await admin.call("api-keys")), ...(await admin.call("report-keys"))]
        .filter((key) => key.name === name)
        .map(({ creator }) => creator);

    it("leaves keys that keep working and are marked, whichever way the person left", async () => {
      const firm = withOrganisation(account, await company(account));
      const { admin } = firm;
      const scim = await identityProvider(account.web, admin);
      const rest = apiClient(account.web, (await createKeys(admin, "Own")).api.secret);
      const agent = await firm.agent("Agent");
      const noticed = async (viewer) =>
        (await directoryOf(account, { admin: viewer, domain: firm.domain })).leavers_keys?.map(({ id }) => id);
      for (const [name, leave] of Object.entries({
        form: (id) => firm.change(id, { disabled: true }),
        bulk: (id) => admin.call("people/disable", { people: [id] }),
        rest: (id) => rest.patch(`/people/${id}`, { disabled: true }),
        scim: (id) => scim.patch(`/Users/${id}`, { op: "replace", path: "active", value: false }),
        deletion: (id) => scim.succeed("DELETE", `/Users/${id}`),
      })) {
        const leaver = await firm.person(name, WHOLE);
        const keys = await createKeys(leaver, name);
        const both = (has_left) => Array(2).fill({ id: leaver.id, name, has_left });
        assert.deepEqual([await creatorsOf(admin, name), await noticed(admin)], [both(false), []]);
        await leave(leaver.id);
        if (name === "deletion") await scim.user("Newcomer", { userName: leaver.email });
        assert.deepEqual(await creatorsOf(admin, name), both(true));
        assert.deepEqual([await noticed(admin), await noticed(agent)], [[keys.api.id, keys.reporting.id], []]);
        await apiClient(account.web, keys.api.secret).get("/queues");
        const headers = { authorization: `Bearer ${keys.reporting.secret}` };
        assert.equal((await fetch(`${account.web}/reporting/v1/reports`, { headers })).status, 200);
        await revokeKeys(admin, keys);
      }
      // Only people create keys, so each has a person as its creator.
      const asKey = await request(`${account.web}/api/api-keys/create`, {}, { authorization: `Bearer ${rest.secret}` });
      assert.equal(asKey.status, 401);
    });

    it("is not given an older key because of its address", async () => {
      const firm = withOrganisation(account, await company(account));
      const ana = await firm.person("Ana", WHOLE);
      const keys = await createKeys(ana, "Old");
      for (const table of ["api_key", "report_key"])
        runSql(account.server, `UPDATE ${table} SET creator = '' WHERE creator = '${ana.id}'`);
      await firm.change(ana.id, { disabled: true });
      assert.deepEqual(await creatorsOf(firm.admin, "Old"), [null, null]);
      assert.equal((await firm.admin.call("api-keys"))[0].created_by, ana.email);
      const { groups, keys_without_creator } = await firm.admin.call("people/holdings", { id: ana.id });
      assert.deepEqual([groups, keys_without_creator], [[], 2]);
      await revokeKeys(firm.admin, keys);
    });

    /** Dora holds something of nearly every kind, and keys in a second workspace. */
    async function busyPerson() {
      const firm = await reviewingCompany(account);
      const { admin } = firm;
      const other = await company(account, { name: `Lisbon ${crypto.randomUUID().slice(0, 4)}` });
      const dora = await firm.agent("Dora Gil", [firm.support], "administrator");
      const keys = await createKeys(dora, "Payroll");
      const elsewhere = await createKeys(user({ ...account, cookie: dora.cookie }, other.domain), "Warehouse");
      await dora.call("wallboard-links/create", { name: "Ground floor", view: { period: "60", zone: "UTC" } });
      await dora.call("reports/schedule", { report: "queues", plan: { hour: 6, zone: "UTC", users: [dora.id] } });
      await firm.addReview(dora, await firm.served(firm.ana));
      await draft(admin, dora, [shift(0, 6), shift(1, 6)]);
      await publish(admin);
      await dora.call("my-week/create-link");
      await admin.call("people/reset", { people: [dora.id] });
      const created_at = Date.now() - 60_000;
      const cases = Array.from({ length: 13 }, (_, index) => ({
        external_id: String(index),
        state: index ? "pending" : "solved",
        queue: index % 2 ? firm.support : firm.billing,
        owner: dora.agent,
        customer_email: address("customer"),
        created_at,
        messages: [{ sent_at: created_at, author: "customer", text: "Hello" }],
      }));
      await admin.call("cases/import", { touchpoint: await simulatedMailbox(firm), cases });
      await firm.settle();
      const cleanUp = () => Promise.all([revokeKeys(admin, keys), revokeKeys(other.admin, elsewhere)]);
      return { firm, other, dora, cleanUp };
    }

    it("holds things in several workspaces, of which each viewer sees what their rights show", async () => {
      const { firm, other, dora, cleanUp } = await busyPerson();
      const holdings = (viewer, { id } = dora) => viewer.call("people/holdings", { id, language: "es" });
      const counts = ({ groups }) =>
        groups
          .map(({ kind, domain, count }) => `${count} ${kind}${domain === other.domain ? " elsewhere" : ""}`)
          .sort();
      const all = await holdings(firm.admin);
      const once = [
        "api_key",
        "report_key",
        "wallboard_link",
        "password_link",
        "calendar_link",
        "mailed_report",
        "review",
      ];
      const ones = [...once, "api_key elsewhere", "report_key elsewhere"].map((kind) => `1 ${kind}`);
      assert.deepEqual(counts(all), [...ones, "12 case", "2 shift"].sort());
      const listed = (kind) => all.groups.find((group) => group.kind === kind).listed;
      assert.deepEqual(
        [listed("case").length, listed("shift")[0].id, listed("mailed_report")[0].name],
        [10, week, "Colas por intervalo"],
      );
      assert.deepEqual(all.restricted, []);

      const here = (role) => assignment(role, "domains", firm.domain);
      const ofSupport = assignment(await firm.role(["conversations.view"]), "queues", firm.support);
      const viewer = await firm.person("Viewer", here(await firm.role(["people.manage"])), here("agent"), ofSupport);
      await assert.rejects(holdings(viewer), { status: 403 });
      await assert.rejects(holdings(firm.lena), { status: 403 });
      await firm.change(dora.id, { role: "agent" });
      const part = await holdings(viewer);
      assert.deepEqual(counts(part), ["1 calendar_link", "1 password_link", "6 case"]);
      assert.ok(part.restricted.includes("api_key") && part.restricted.includes("case"));
      const stranger = await setUp(account.web, await account.cluster.link(), address("stranger"));
      await assert.rejects(holdings((await company(stranger)).admin), { status: 404 });
      await cleanUp();
    });

    it("is disabled in the form, which leads to what they hold and on to the marked keys", needsBrowser, async () => {
      const { firm, dora, cleanUp } = await busyPerson();
      const page = await firm.admin.page(`/admin/people/${dora.id}`);
      await pageForm(page).getByLabel("Disabled").check();
      await press(pageForm(page), "Save");
      await page.getByRole("heading", { name: "What Dora Gil still holds" }).waitFor();
      await see(page, "4 keys still work although their creators have left.");
      await see(page.getByRole("region", { name: "Wallboard links" }), "Ground floor");
      await assertAccessible(page);
      await page.getByRole("region", { name: "Reporting keys" }).getByRole("link", { name: "Payroll" }).click();
      await see(row(page, /Payroll/), "Creator has left");
      await cleanUp();
      await page.getByText("still work although").waitFor({ state: "detached" });
    });
  });
});
