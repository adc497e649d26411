// The tour's part about teams, roles, keys, provisioning, the second factor, and settings that are changed in bulk.

import { mappingsApplied, scimClient } from "../../harness/auth/scim.js";
import { PASSWORD } from "../../harness/company.js";
import { assignment } from "../../harness/organisation.js";
import { PNG } from "../../knowledge/library.js";
import { authenticatorCode } from "../clients.js";

async function teamsAndRoles({ firm, admin, ana, ben, http }) {
  const people = [ana.id];
  const { id: team } = await admin.call("teams/save", { team: { name: "North", leads: [ben.id] } });
  await admin.call("teams/delete", await admin.call("teams/save", { team: { name: "Spare" } }));
  await admin.call("people/set-team", { people, team });
  await admin.call("people/set-skills", { people, set: [{ name: "spanish", level: 3 }] });
  await admin.call("people/set-capacity", { people, capacity: 60 });
  await admin.call("teams");
  await admin.call("quality/teams");

  const role = { name: "Night lead", description: "Watches the queues", rights: ["live.view", "reports.view"] };
  const { id } = await admin.call("roles/save", { role });
  await admin.call("roles/delete", await admin.call("roles/save", { role: { ...role, name: "Spare" } }));
  await admin.call("people/add-role", { people, assignment: assignment(id, "teams", team) });
  for (const verb of ["add", "remove"])
    await admin.call(`people/${verb}-role`, { people, assignment: assignment("planner", "queues", firm.support) });
  await admin.call("roles");
  await admin.call("people/get", { id: ana.id });
  await admin.get("/people");

  await ana.call("me/picture", { content: PNG });
  await admin.call("people/picture", { id: ben.id, content: PNG });
  const picture = await admin.call("pictures/upload", { content: PNG });
  await http.get(`/pictures/${picture.id}`);
}

async function keysAndProvisioning({ web, firm, admin, kept }) {
  const create = (name) =>
    admin.call("api-keys/create", { name, assignment: assignment("administrator", "account"), days: 30 });
  kept.apiKey = (await create("Scripts")).secret;
  await admin.call("api-keys/revoke", { id: (await create("Spare")).id });
  await admin.call("api-keys");

  const scim = scimClient(web, kept.apiKey);
  await scim.group("Billing staff", [
    await scim.user("Iris Vega", { userName: "iris@example.com", externalId: "e-7" }),
  ]);
  const mapping = {
    group_name: "Billing staff",
    assignment: assignment("agent", "domains", firm.domain),
    queues: [firm.billing],
    skills: [{ name: "german", level: 2 }],
  };
  const call = (name, input) => admin.call(`provisioning/${name}`, input);
  await call("save-mapping", { mapping });
  await call("delete-mapping", await call("save-mapping", { mapping: { ...mapping, group_name: "Spare" } }));
  await call("save-claim", { claim: "groups", missing_claim_removes_groups: true });
  await call("retry");
  await mappingsApplied(firm.admin);
  await call("status");
  await call("groups", { search: "billing" });
  await admin.call("provisioning");
}

async function secondFactor({ admin, ana, ben, kept }) {
  async function turnOn(user) {
    const { secret } = await user.call("me/second-factor/start", { password: PASSWORD });
    return (await user.call("me/second-factor/confirm", { code: authenticatorCode(secret) })).recovery_codes;
  }
  await ben.call("me/second-factor/remove", { code: (await turnOn(ben))[0] });
  await admin.call("people/reset-second-factor", { id: ben.id });
  const { recovery_codes } = await ana.call("me/second-factor/renew-codes", { code: (await turnOn(ana))[0] });
  await ana.call("me/second-factor");
  await admin.call("sign-in-rule/save", { rule: "any" });
  await admin.call("sign-in-rule");
  kept.withSecondFactor = { email: ana.email, password: PASSWORD, code: recovery_codes[0] };
}

async function settings({ firm, admin, facts }) {
  const target = { percent: 80, within_ms: 20_000 };
  await admin.call("queues/change", { queues: [firm.billing], target, add_dispositions: ["Refunded"] });
  await admin.call("queues/save-channel-targets", { queue: firm.billing, targets: { email: target } });
  await admin.call("queues/channel-targets");
  const lunch = { name: "Lunch", colour: "amber", expected_minutes: 30, is_paid: true };
  await admin.call("statuses/save", { statuses: [lunch] });
  for (const what of ["people", "queues", "templates", "contacts"]) {
    const [columns] = (await admin.download(what)).split(/\r?\n/);
    for (const name of columns.split(",")) facts.add(`GET /api/download/${what} 200 has the column ${name}`);
  }
}

async function wallboard({ firm, admin, http }) {
  const view = { queues: [firm.support], period: "60", zone: "UTC", shows_names: true };
  const { secret } = await admin.call("wallboard-links/create", { name: "Floor", view });
  const spare = await admin.call("wallboard-links/create", { name: "Spare", view });
  await admin.call("wallboard-links");
  await admin.call("wallboard-links/revoke", { id: spare.id });
  await http.get("/wallboard");
  const socket = await http.socket("/api/wallboard/socket");
  socket.send({ type: "open", secret });
  await socket.note("board");
  socket.close();
}

export async function organisation(trip) {
  for (const part of [teamsAndRoles, keysAndProvisioning, settings, wallboard, secondFactor]) await part(trip);
}
