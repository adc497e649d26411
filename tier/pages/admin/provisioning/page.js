// Provisioning: the connection to the identity provider, the group mappings, and the groups that have arrived.

import { form } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { field } from "../../lib/form.js";
import { addStyles } from "../../lib/styles.js";
import { addTexts, t } from "../../lib/text.js";
import { toast } from "../../lib/ui.js";
import { has } from "../../shell/rights.js";
import { call } from "../../shell/session.js";
import { snippet } from "../touchpoints/install.js";
import { groupsSection } from "./groups.js";
import { mappingsSection } from "./mappings.js";
import { progressSection } from "./progress.js";

/** @param {Api.ProvisioningSettings} settings @param {() => Promise<void>} onChange */
const claimForm = ({ claim, missing_claim_removes_groups }, onChange) =>
  form({
    fields: [
      field("groups_claim", { name: "claim", hint: t("groups_claim_hint") }),
      field("missing_claim_removes_groups", {
        type: "checkbox",
        hint: t("missing_claim_removes_groups_hint"),
        when: (values) => Boolean(values.claim),
      }),
    ],
    values: { claim, missing_claim_removes_groups },
    async action(values) {
      await call("provisioning/save-claim", values);
      toast(t("saved"));
      await onChange();
    },
  });

/** @param {Api.ProvisioningSettings} settings @param {() => Promise<void>} onChange */
function connectionSection(settings, onChange) {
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
    (settings.has_single_sign_on || Boolean(settings.claim)) && claimForm(settings, onChange),
  );
}

/** @param {HTMLElement} element @param {string} _id @param {AbortSignal} signal */
export async function provisioningPage(element, _id, signal) {
  const [settings, roles] = await Promise.all([
    call("provisioning"),
    call("roles"),
    addTexts("organisation/provisioning"),
    addStyles("admin/provisioning"),
  ]);
  const progress = await progressSection(signal);
  const mappings = await mappingsSection(roles, progress.refresh);
  const groups = await groupsSection(mappings.add);
  mappings.element.append(progress.element);
  const connection = connectionSection(settings, progress.refresh);
  element.append(h("div", "stack provisioning", connection, mappings.element, groups));
}
