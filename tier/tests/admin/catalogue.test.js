// The duties of every configured thing. catalogue-kinds.js has a row for each kind.

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { describe, it } from "node:test";
import { STAFF_ROWS } from "../harness/auth/access-table.js";
import { company, PASSWORD, signIn, user } from "../harness/company.js";
import { assignment, withOrganisation } from "../harness/organisation.js";
import { ROOT } from "../harness/processes.js";
import { sharedAccount } from "../harness/shared-account.js";
import { newKey } from "../integrations/rest-api.js";
import { KINDS, OTHER_DELETIONS } from "./catalogue-kinds.js";

const account = sharedAccount({ args: ["--web-limits", "user_calls=100000"] });
const TABLE = "tier/tests/admin/catalogue-kinds.js";
const PAGES = readdirSync(`${ROOT}tier/pages`, { recursive: true })
  .filter((file) => file.endsWith(".js"))
  .map((file) => readFileSync(`${ROOT}tier/pages/${file}`, "utf8"));
const hasPageWith = (...patterns) => PAGES.some((page) => patterns.every((pattern) => page.match(pattern)));
let numbers = 0;

/** The kinds that the server declares, each with the kinds that it uses. */
function declaredKinds() {
  const source = readFileSync(`${ROOT}tier/web/catalogue/src/declarations.rs`, "utf8");
  const word = (name) => name.replace(/(?<!^)[A-Z]/g, "_$&").toLowerCase();
  const rows = source.matchAll(/^ {4}([A-Z]\w+): \w+::\w+,\s+rights \[[^\]]*\],\s+uses \[([^\]]*)\];/gm);
  return Object.fromEntries(
    [...rows].map(([, kind, uses]) => [word(kind), (uses.match(/\w+/g) ?? []).map(word).sort()]),
  );
}

async function workspace() {
  const firm = await company(account);
  /** Lets a person sign in as a supervisor. */
  async function signInAs({ id }) {
    const stored = (await firm.admin.call("people/get", { id })).user;
    await firm.admin.call("users/save", { user: { ...stored, role: "supervisor" }, password: PASSWORD });
    const cookie = await signIn(account.web, "password", { email: stored.email, password: PASSWORD });
    return user({ web: account.web, cookie }, firm.domain);
  }
  return { ...firm, signInAs, web: account.web, cluster: account.cluster };
}

async function create(firm, kind, uses = {}, name = `Thing ${++numbers}`) {
  const id = await KINDS[kind].create(firm, name, uses).catch((error) => {
    throw Object.assign(error, { message: `${kind} using ${Object.keys(uses)}: ${error.message}` });
  });
  return { kind, id, name: KINDS[kind].nameFor?.(name) ?? name };
}

/** A deletion in the cluster reaches the store a moment later. */
async function remove(firm, thing) {
  await KINDS[thing.kind].remove(firm, thing);
  await firm.settle();
}

const canBreak = ({ effects = {} }) => Object.values(effects).includes("broken");
const label = ({ kind, id }) => `${kind} ${id}`;
const broken = async ({ admin }) => (await admin.call("references/broken")).things;

async function usersOf({ admin }, { kind, id }) {
  const groups = await admin.call("references/used-by", { things: [{ kind, id }] });
  return groups.flatMap((group) => group.named.map(({ id }) => `${label({ ...group, id })} ${group.effect}`)).sort();
}

/** Makes calls, and checks that a page sends `original` too wherever one of them does. */
const asPageWould = (firm) => (endpoint, input) => {
  if (input?.original)
    assert.ok(hasPageWith(`"${endpoint}"`, /\boriginal\b/), `send original to ${endpoint} in its form`);
  return firm.admin.call(endpoint, input);
};

describe("the table", () => {
  it("has a row for each kind, with an effect for each kind that it uses", () => {
    const declared = declaredKinds();
    const types = readFileSync(`${ROOT}tier/pages/api.d.ts`, "utf8");
    const generated = types.match(/type ConfiguredKind = (.*);/)[1].split("|");
    assert.equal(Object.keys(declared).length, generated.length, "regenerate api.d.ts, as the recipe says");
    for (const [kind, uses] of Object.entries(declared)) {
      assert.ok(KINDS[kind], `add a row for ${kind} to ${TABLE}`);
      assert.deepEqual(
        Object.keys(KINDS[kind].effects ?? {}).sort(),
        uses,
        `correct the effects of ${kind} in ${TABLE}`,
      );
    }
    assert.deepEqual(Object.keys(KINDS).sort(), Object.keys(declared).sort());
  });

  it("has a kind for each endpoint that deletes", () => {
    const known = [...Object.values(KINDS).flatMap(({ endpoint }) => endpoint?.split(" ") ?? []), ...OTHER_DELETIONS];
    const names = STAFF_ROWS.map(({ path }) => path.replace("/api/", ""));
    const deleting = names.filter((name) => /delete|remove|revoke|unschedule|drop|destroy/i.test(name));
    assert.deepEqual(deleting.sort(), known.sort(), `declare the kind in web/catalogue, and give it a row in ${TABLE}`);
  });

  it("has kinds whose names and pages the screens know", async () => {
    const read = (file) => readFileSync(`${ROOT}tier/pages/${file}`, "utf8");
    for (const [kind, row] of Object.entries(KINDS)) {
      for (const file of ["texts/en/references.js", "texts/es/references.js"])
        for (const key of [`thing.${kind}`, ...(canBreak(row) ? [`deletion_broken.${kind}`] : [])])
          assert.ok(read(file).includes(`"${key}":`), `add the text ${key} to ${file}`);
      assert.match(read("references/things.js"), new RegExp(`^  ${kind}: `, "m"), `add the address of ${kind}`);
    }
  });

  it("has kinds whose screens ask what uses them before a deletion, and mark the broken ones", () => {
    for (const [kind, row] of Object.entries(KINDS)) {
      const isInCollection = hasPageWith(/\bcollection\(/, `kind: "${kind}"`);
      const isUsed = Object.values(KINDS).some(({ effects }) => effects?.[kind]);
      const asks = isInCollection || hasPageWith(/askToDelete|mayRemove|confirmRemoval/, `"${kind}"`);
      if (isUsed && !row.exempt?.remove && !row.exempt?.dialog) assert.ok(asks, `delete ${kind} with askToDelete`);
      const marks = isInCollection || hasPageWith(`brokenMarks\\("${kind}"`);
      if (canBreak(row) && (row.endpoint || row.exempt?.dialog)) assert.ok(marks, `mark ${kind} with brokenMarks`);
    }
  });
});

for (const [kind, row] of Object.entries(KINDS)) {
  const { exempt = {} } = row;
  const users = Object.entries(KINDS).flatMap(([user, { effects, elsewhere }]) =>
    effects?.[kind] && elsewhere !== kind ? [[user, effects[kind]]] : [],
  );

  describe(kind, () => {
    if (users.length)
      it("lists its users before a deletion, and those that it has broken are listed until they are fixed", async () => {
        const firm = await workspace();
        const thing = await create(firm, kind);
        for (const [userKind] of users.filter(([, effect]) => effect === "refused")) {
          const user = await create(firm, userKind, { [kind]: thing });
          assert.deepEqual(await usersOf(firm, thing), [`${label(user)} refused`]);
          if (!exempt.remove) await assert.rejects(row.remove(firm, thing), `${userKind} refuses the deletion`);
          await remove(firm, user);
        }
        const made = [];
        for (const [userKind, effect] of users.filter(([, effect]) => effect !== "refused"))
          made.push({ ...(await create(firm, userKind, { [kind]: thing })), effect });
        assert.deepEqual(await usersOf(firm, thing), made.map((user) => `${label(user)} ${user.effect}`).sort());
        assert.deepEqual(await broken(firm), []);
        if (exempt.remove) return;

        await remove(firm, thing);
        const [expected, listed] = [made.filter(({ effect }) => effect === "broken"), await broken(firm)];
        assert.deepEqual(listed.map(label).sort(), expected.map(label).sort());
        for (const { missing } of listed) assert.deepEqual([...new Set(missing.map((one) => one.kind))], [kind]);
        for (const user of expected) {
          const marked = (await firm.admin.call("references/broken-in", { kinds: [user.kind] })).things;
          assert.deepEqual(marked.map(label), [label(user)]);
          await KINDS[user.kind].remove(firm, user);
        }
        await firm.settle();
        assert.deepEqual(await broken(firm), []);
      });

    it("refuses a second name and a stale form, travels in the files, and has its name and values in the audit log", async () => {
      const firm = await workspace();
      const entries = () => firm.admin.call("audit", {});
      /** The changes of this kind in the entries of an action. */
      async function logged(act) {
        const [last] = (await entries()).rows;
        await act();
        const made = (await entries()).rows.filter(({ id }) => id > last.id);
        assert.ok(made.every(({ changes }) => !changes.is_incomplete));
        return made.flatMap(({ changes }) => changes.list).filter((change) => change.kind === (row.partOf ?? kind));
      }
      let thing;
      const created = await logged(async () => {
        thing = await create(firm, kind);
      });
      if (!exempt.creation)
        assert.ok(
          created.some((change) => change.new !== null),
          "give the thing its settings, and list its actions in changed_by",
        );
      if (!exempt.duplicate)
        await assert.rejects(
          create(firm, kind, {}, thing.name),
          ({ status }) => status === 409 || status === 400,
          "refuse a second name with require_unique",
        );

      if (!exempt.export) {
        const api = await newKey(account.web, firm);
        const { configuration } = await api.get("/configuration");
        assert.ok(JSON.stringify(configuration).includes(thing.name), "give the kind a section of the files");
        const { changes, problems } = await api.post("/configuration/plan", { configuration, delete_others: true });
        assert.deepEqual([changes.filter(({ action }) => action !== "keep"), problems], [[], []]);
      }

      if (!exempt.stale) {
        const [mine, theirs] = [await row.open(firm, thing), await row.open(firm, thing)];
        await theirs(1);
        await assert.rejects(mine(2), { status: 409 }, "refuse a stale form with Caller::require_unchanged");
        const save = await row.open({ ...firm, admin: { ...firm.admin, call: asPageWould(firm) } }, thing);
        const changes = await logged(() => save(2));
        if (!exempt.draft) {
          assert.ok(
            changes.some((change) => change.old !== null && change.new !== null),
            JSON.stringify(changes),
          );
          if (row.changes)
            assert.deepEqual(
              changes.map(({ field, old, new: value }) => [field, old, value]),
              [row.changes],
            );
        }
      }

      if (exempt.remove) return;
      const removed = await logged(() => (row.removeOnPage ?? row.remove)(firm, thing));
      await firm.settle();
      assert.ok(
        removed.some(({ old }) => old !== null),
        "a deletion logs the old values",
      );
      if (exempt.audit) return;
      const { rows, names } = await entries();
      const isId = (part) => /^[0-9a-f]{8}-|^[a-z]+(_\d+)+$/.test(part);
      for (const { action, subject } of rows) {
        const parts = subject.split(", ");
        const hasName = names[thing.id] || parts.some((part) => !isId(part));
        assert.ok(!parts.includes(thing.id) || hasName, `${action} shows only an id: list it in its kind's changed_by`);
      }
    });
  });
}

describe("the users of a thing", () => {
  it("are counted, and not named, if the caller may not see them or they are in another workspace", async () => {
    const [firm, other] = [withOrganisation(account, await workspace()), await workspace()];
    const queue = await create(firm, "queue");
    const policy = await create(firm, "sla_policy", { queue });
    await create(firm, "flow", { queue });
    const role = await firm.role(["routing.manage", "settings.manage"]);
    const keeper = await firm.person("Keeper", assignment(role, "domains", firm.domain));
    const summary = (groups) =>
      groups.map(({ kind, named, unnamed }) => [kind, named.map(({ name }) => name), unnamed]);
    assert.deepEqual(summary(await keeper.call("references/used-by", { things: [queue] })), [
      ["flow", [], 1],
      ["sla_policy", [policy.name], 0],
    ]);
    const things = [{ kind: "flow", id: "any" }];
    await assert.rejects(keeper.call("references/used-by", { things }), { reason: "FORBIDDEN" });
    await assert.rejects(keeper.call("references/broken-in", { kinds: ["flow"] }), { reason: "FORBIDDEN" });
    await remove(firm, queue);
    const { things: named, unnamed } = await keeper.call("references/broken");
    assert.deepEqual([named, unnamed], [[{ ...policy, missing: [{ kind: "queue", name: queue.name }] }], 1]);

    const field = await create(firm, "field");
    await create(other, "rule", { field });
    assert.deepEqual(summary(await firm.admin.call("references/used-by", { things: [field] })), [["rule", [], 1]]);
  });

  it("include a queue of another workspace that sends its conversations to a touchpoint", async () => {
    const [firm, other] = [await workspace(), await workspace()];
    const touchpoint = await create(firm, "touchpoint");
    const queue = await create(other, "queue", { touchpoint });
    const [{ kind, unnamed }] = await firm.admin.call("references/used-by", { things: [touchpoint] });
    assert.deepEqual([kind, unnamed, await broken(other)], ["queue", 1, []]);
    await remove(firm, touchpoint);
    assert.deepEqual((await broken(other)).map(label), [label(queue)]);
  });

  it("follow a name to its successor, but not an id", async () => {
    const firm = await workspace();
    const queue = await create(firm, "queue");
    await create(firm, "flow", { queue });
    const policy = await create(firm, "sla_policy", { queue });
    await remove(firm, queue);
    await create(firm, "queue", {}, queue.name);
    assert.deepEqual((await broken(firm)).map(label), [label(policy)]);
  });
});

it("a save without the original works as before, and a form of the settings changes only its own", async () => {
  const { admin } = await workspace();
  await admin.call("settings/save", { settings: { tags: ["vip"], farewell_seconds: 7 } });
  const saved = await admin.call("settings/save", { settings: { tags: ["new"] }, original: { tags: ["vip"] } });
  assert.deepEqual([saved.tags, saved.farewell_seconds], [["new"], 7]);

  const { name } = (await admin.call("Admin/GetDomain")).settings;
  const rename = (wanted) =>
    admin.call("Admin/ChangeDomain", { settings: { name: wanted }, mask: ["name"], original: { name } });
  await rename("Theirs");
  await assert.rejects(rename("Mine"), { code: "changed_meanwhile" });
});
