// An identity provider's side of SCIM.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { until } from "../processes.js";

export const USER = "urn:ietf:params:scim:schemas:core:2.0:User";
export const GROUP = "urn:ietf:params:scim:schemas:core:2.0:Group";
export const ENTERPRISE = "urn:ietf:params:scim:schemas:extension:enterprise:2.0:User";
export const PATCH = "urn:ietf:params:scim:api:messages:2.0:PatchOp";

export const asMembers = (users) => users.map(({ id }) => ({ value: id }));

/** A client with a key. `send` gives any response; the other functions require a success, and give its body. */
export function scimClient(web, key) {
  const url = `${web}/scim/v2`;

  async function send(method, path, body, type = "application/scim+json") {
    const headers = { authorization: `Bearer ${key}`, "content-type": type };
    const response = await fetch(url + path, { method, headers, body: body && JSON.stringify(body) });
    const text = await response.text();
    return { status: response.status, headers: response.headers, body: text && JSON.parse(text) };
  }

  async function succeed(method, path, body) {
    const response = await send(method, path, body);
    assert.ok(response.status < 300, `${method} ${path}: ${JSON.stringify(response.body)}`);
    return response.body;
  }

  const patch = (path, ...Operations) => succeed("PATCH", path, { schemas: [PATCH], Operations });
  return {
    url,
    key,
    send,
    succeed,
    patch,
    get: (path, query = {}) => succeed("GET", `${path}?${new URLSearchParams(query)}`),
    user: (displayName, more) =>
      succeed("POST", "/Users", { schemas: [USER], userName: `${randomUUID()}@example.com`, displayName, ...more }),
    group: (displayName, users = []) =>
      succeed("POST", "/Groups", { schemas: [GROUP], displayName, members: asMembers(users) }),
    join: (group, ...users) => patch(`/Groups/${group.id}`, { op: "add", path: "members", value: asMembers(users) }),
    leave: (group, user) => patch(`/Groups/${group.id}`, { op: "remove", path: `members[value eq "${user.id}"]` }),
  };
}

/** A client with a new key that an administrator has created. */
export async function identityProvider(web, admin, assignment = { role: "provisioning", scope: "account" }) {
  const { secret } = await admin.call("api-keys/create", { name: randomUUID(), assignment, days: 1 });
  return scimClient(web, secret);
}

/** Waits until the mappings have been applied to everybody, and gives the state of provisioning. */
export const mappingsApplied = (admin, seconds) =>
  until(async () => {
    const status = await admin.call("provisioning/status");
    return status.due === 0 && status;
  }, seconds);
