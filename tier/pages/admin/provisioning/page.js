// Provisioning: the connection to the identity provider, the group mappings, and the groups that have arrived.

import { guardLeaving } from "../../components/leave-guard.js";
import { form } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { field, fields } from "../../lib/form.js";
import { addStyles } from "../../lib/styles.js";
import { addTexts, t } from "../../lib/text.js";
import { toast } from "../../lib/ui.js";
import { has } from "../../shell/rights.js";
import { call } from "../../shell/session.js";
import { snippet } from "../touchpoints/install.js";
import { groupsSection } from "./groups.js";
import { mappingPage, mappingsSection } from "./mappings.js";
import { progressSection } from "./progress.js";

/** @param {Api.ProvisioningSettings} settings @param {() => Promise<void>} onChange */
function claimForm({ claim, missing_claim_removes_groups }, onChange) {
  const list = [
    field("groups_claim", { name: "claim", hint: t("groups_claim_hint") }),
    field("missing_claim_removes_groups", {
      type: "checkbox",
      hint: t("missing_claim_removes_groups_hint"),
      when: (values) => Boolean(values.claim),
    }),
  ];
  const controls = fields(list, { claim, missing_claim_removes_groups });
  let saved = JSON.stringify(controls.read());

  let original = { claim, missing_claim_removes_groups };
  async function action() {
    const typed = controls.read();
    await call("provisioning/save-claim", { ...typed, original });
    const stored = await call("provisioning");
    original = { claim: stored.claim, missing_claim_removes_groups: stored.missing_claim_removes_groups };
    saved = JSON.stringify(typed);
    toast(t("saved"));
    await onChange();
  }

  const element = form({ action });
  element.prepend(controls.element);
  return { element, hasChanges: () => JSON.stringify(controls.read()) !== saved };
}

/** @param {Child} claim the form of the claim, where it applies */
function connectionSection(claim) {
  const links = [
    has("api_keys.manage") && h("a", { href: "/admin/api-keys" }, t("provisioning_keys")),
    h("a", { href: "/manual/administer/provisioning", target: "_blank" }, t("provisioning_guide")),
  ];
  return h(
    "section",
    "stack",
    h("h2", {}, t("provisioning_connection")),
    snippet("provisioning_address", `${location.origin}/scim/v2`),
    h("p", "muted", t("provisioning_key_hint")),
    h("div", "bar links", links),
    claim,
  );
}

/** @param {HTMLElement} element @param {string} id @param {AbortSignal} signal */
export async function provisioningPage(element, id, signal) {
  const [settings, roles] = await Promise.all([
    call("provisioning"),
    call("roles"),
    addTexts("organisation/provisioning"),
    addStyles("admin/provisioning"),
  ]);
  if (id) return mappingPage(element, id, settings.mappings, roles);
  const progress = await progressSection(signal);
  const mappings = await mappingsSection(roles, progress.refresh);
  const groups = await groupsSection();
  mappings.append(progress.element);
  const usesClaim = settings.has_single_sign_on || Boolean(settings.claim);
  const claim = usesClaim ? claimForm(settings, progress.refresh) : undefined;
  element.append(
    h("div", "stack provisioning", progress.deactivations, connectionSection(claim?.element), mappings, groups),
  );
  if (claim) guardLeaving(claim.element, claim.hasChanges);
}
