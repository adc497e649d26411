// What can be read without a sign-in: wallboard links and stored pictures.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { describe, it } from "node:test";
import { isDeepStrictEqual } from "node:util";
import { company } from "../harness/company.js";
import { assignment, withOrganisation } from "../harness/organisation.js";
import { freeAddress, ROOT, until } from "../harness/processes.js";
import { television, watcher } from "../harness/reports/live.js";
import { sharedAccount } from "../harness/shared-account.js";

const LOGO = readFileSync(`${ROOT}tier/web/example/src/appearance/logo.png`);
const KIB = 1024;
const publicAddress = await freeAddress();

const createLink = (user, view = {}, name = "Floor") => user.call("wallboard-links/create", { name, view });
const names = (rows) => rows.map(({ name }) => name).sort();
const showsNames = (screen, table, expected) => until(() => isDeepStrictEqual(names(screen.rows(table)), expected));
const logoOfSize = (bytes) => Buffer.concat([LOGO], bytes).toString("base64");
const fetchPicture = (id) => fetch(`http://${publicAddress}/pictures/${id}`);

async function assertEnded(screen) {
  assert.equal((await until(() => screen.refused)).code, "wallboard_link_ended");
  screen.close();
}

describe("without a sign-in", { concurrency: true }, () => {
  const account = sharedAccount({ args: ["--web-public", publicAddress] });
  const newFirm = async () => withOrganisation(account, await company(account));
  const open = ({ secret }) => television(account.web, secret);

  it("a wallboard link has Live's figures of its queues, no customer, and only the names that were chosen", async () => {
    const firm = await newFirm();
    const team = await firm.team("North", [await firm.agent("Ana Ruiz")]);
    await firm.agent("Ben Ortiz");
    await firm.agent("Cleo Park", [firm.billing]);
    for (const queue of [firm.support, firm.billing])
      await (await firm.app({}, { simplified: { queues: [queue] } })).begin("Itziar", "My parcel is late");

    const queues = [firm.support];
    const plain = open(await createLink(firm.admin, { queues }));
    const named = open(await createLink(firm.admin, { queues, teams: [team], shows_names: true }));
    await showsNames(plain, "agents", ["", ""]);
    await showsNames(named, "agents", ["", "Ana Ruiz"]);
    plain.send({ type: "wish", tag: 1, zone: "UTC", list: {} });

    const live = watcher(account.web, firm.domain, firm.admin);
    for (const table of ["loads", "queue_tallies", "curves"]) {
      const ofSupport = () => live.rows(table).filter(({ queue }) => queue === firm.support);
      await until(() => live.rows(table).length === 2 && isDeepStrictEqual(plain.rows(table), ofSupport()));
    }
    await firm.team("South");
    await until(() => plain.board.teams.length === 2);
    assert.deepEqual(names(named.board.teams), ["North"]);
    assert.doesNotMatch(JSON.stringify(plain.received), /Itziar|parcel|Billing|Ruiz|Ortiz|touch_/);
  });

  it("a wallboard link is revoked by its creator or an administrator, and its secret is recorded nowhere", async () => {
    const firm = await newFirm();
    const supervisor = assignment("supervisor", "domains", firm.domain);
    const [sue, tom] = [await firm.person("Sue", supervisor), await firm.person("Tom", supervisor)];
    const [hall, unused] = [await createLink(sue, {}, "Hall"), await createLink(sue, {}, "Unused")];
    const screens = [open(hall), open(hall)];
    for (const screen of screens) await showsNames(screen, "queues", ["Billing", "Support"]);
    await until(async () => (await sue.call("wallboard-links"))[0].used_at);
    const listed = await firm.admin.call("wallboard-links");
    assert.deepEqual([listed[1].created_by, listed[1].used_at, listed[1].is_working], ["Sue", null, true]);

    assert.deepEqual(await tom.call("wallboard-links"), []);
    await assert.rejects(tom.call("wallboard-links/revoke", { id: hall.id }), { reason: "UNKNOWN" });
    for (const secret of [hall.secret.slice(0, -1), hall.id, "", null]) await assertEnded(open({ secret }));
    await sue.call("wallboard-links/revoke", { id: hall.id });
    await firm.admin.call("wallboard-links/revoke", { id: unused.id });
    for (const screen of [...screens, open(unused)]) await assertEnded(screen);

    const audit = await firm.admin.call("audit", { actor: sue.email });
    assert.equal(audit.names[hall.id], "Hall");
    assert.ok(!JSON.stringify([audit, listed, account.server.output]).includes(hall.secret));
  });

  it("an open wallboard follows the rights of its creator", async () => {
    const firm = await newFirm();
    await firm.agent("Ana");
    const viewer = assignment(await firm.role(["live.view"]), "domains", firm.domain);
    const sharing = await firm.role(["reports.share"]);
    const sue = await firm.person("Sue", viewer, assignment(sharing, "queues", firm.support));
    await assert.rejects(createLink(sue, { queues: [firm.billing] }), { code: "outside_queues" });
    await assert.rejects(createLink(sue, { queues: ["queue_0_0"] }), { reason: "UNKNOWN" });
    await assert.rejects(createLink(sue, { teams: ["none"] }), { reason: "UNKNOWN" });
    const screen = open(await createLink(sue, { shows_names: true }));
    await showsNames(screen, "queues", ["Support"]);
    await showsNames(screen, "agents", ["Ana"]);

    const sharesBilling = assignment(sharing, "queues", firm.billing);
    await firm.change(sue.id, { assignments: [viewer, sharesBilling] });
    await showsNames(screen, "queues", ["Billing"]);
    assert.deepEqual(screen.rows("agents"), []);

    await firm.change(sue.id, { assignments: [sharesBilling] });
    await assertEnded(screen);
    await assert.rejects(createLink(sue), { code: "needs_right" });
    const isWorking = async () => (await firm.admin.call("wallboard-links"))[0].is_working;
    await firm.change(sue.id, { assignments: [viewer, sharesBilling] });
    assert.equal(await isWorking(), true);
    await firm.change(sue.id, { disabled: true });
    assert.equal(await isWorking(), false);
  });

  it("an uploaded picture is served unchanged at the customers' port, and never as a page", async () => {
    const { admin } = await newFirm();
    const upload = (content) => admin.call("pictures/upload", { content });
    const largest = logoOfSize(1024 * KIB);
    const { id } = await upload(largest);
    const response = await fetchPicture(id);
    assert.ok(Buffer.from(await response.arrayBuffer()).toString("base64") === largest);
    assert.equal(response.headers.get("content-type"), "image/png");
    assert.equal(response.headers.get("x-content-type-options"), "nosniff");
    assert.match(response.headers.get("content-security-policy"), /^sandbox/);
    assert.match(response.headers.get("cache-control"), /^public.*immutable/);

    await assert.rejects(upload(logoOfSize(1024 * KIB + 1)), { code: "picture_bytes" });
    await assert.rejects(upload(btoa('<svg width="9" height="9"></svg>')), { code: "no_picture" });
    await assert.rejects(upload("?"), /not base64/);
    for (const unknown of [`pic_${"0".repeat(32)}`, id.slice(0, -1)]) {
      const { status, headers } = await fetchPicture(unknown);
      assert.deepEqual([status, headers.get("cache-control")], [404, "no-store"]);
    }
  });

  it("a person's picture is gone once it is replaced or removed, and stays after a refusal", async () => {
    const firm = await newFirm();
    const ana = await firm.agent("Ana");
    const content = LOGO.toString("base64");
    const stored = async () => (await firm.admin.call("people/get", { id: ana.id })).picture;
    const first = await ana.call("me/picture", { content: logoOfSize(256 * KIB) });
    const second = await firm.admin.call("people/picture", { id: ana.id, content });
    assert.equal((await fetchPicture(first.id)).status, 404);

    await assert.rejects(ana.call("me/picture", { content: logoOfSize(256 * KIB + 1) }), { code: "picture_bytes" });
    const manager = await firm.person("Hana", assignment(await firm.role(["people.manage"]), "account"));
    await assert.rejects(manager.call("people/picture", { id: ana.id, content }), { code: "cannot_grant" });
    await firm.change(ana.id, { name: "Ana María" });
    assert.equal(await stored(), second.id);
    assert.match((await fetchPicture(second.id)).headers.get("cache-control"), /^private/);

    await ana.call("me/picture", { content: "" });
    assert.equal(await stored(), "");
    assert.equal((await fetchPicture(second.id)).status, 404);
  });
});
