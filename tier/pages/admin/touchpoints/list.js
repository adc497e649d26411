// The list of touchpoints, and the way to the page of each.

import { collection, shortChannel } from "../../components/editable-table.js";
import { NEW } from "../../components/item-page.js";
import { replacePage } from "../../components/leave-guard.js";
import { signInOutcome } from "../../components/oauth-sign-in.js";
import { truncatedTags } from "../../components/truncated-tags.js";
import { flowChoice } from "../../flows/touchpoint.js";
import { h } from "../../lib/dom.js";
import { addStyles } from "../../lib/styles.js";
import { t, word } from "../../lib/text.js";
import { toast } from "../../lib/ui.js";
import { channel } from "../../shell/labels.js";
import { call, directory } from "../../shell/session.js";
import { newTouchpoint } from "./gallery.js";
import { tabAddress } from "./navigation.js";
import { addressAfterSignIn, touchpointPage } from "./page.js";
import { modeOf, queuesOf } from "./routing.js";
import { loadTouchpoints, needsProvider, statusTag } from "./status.js";

/** @typedef {import("./status.js").Touchpoint} Touchpoint */

/** @param {Touchpoint} touchpoint */
const queuesCell = ({ settings }) =>
  truncatedTags(queuesOf(settings).map((id) => directory.queues.find((queue) => queue.id === id)?.name ?? id));

/** It links to the tab that explains the state, or on which the set-up goes on. @param {Touchpoint} touchpoint */
function healthCell(touchpoint) {
  const { id, config } = touchpoint;
  const tag = statusTag(touchpoint);
  if (!tag) return "–";
  const href = config ? tabAddress(id, "health") : tabAddress(id, "settings", true);
  return [h("a", { href }, tag), needsProvider(touchpoint) && h("small", {}, t("carries_nothing"))];
}

/** @param {HTMLElement} element @param {Api.Connector[]} connectors */
async function showList(element, connectors) {
  const flows = await flowChoice(connectors);
  element.classList.add("touchpoint-list");
  await collection(element, {
    kind: "touchpoint",
    add: "new_touchpoint",
    section: "touchpoints",
    load: () => loadTouchpoints(connectors),
    columns: [
      [t("channel"), (row) => channel(shortChannel(row.settings.channel)), "unbroken"],
      [t("mode"), (row) => [word("mode", modeOf(row.settings)), flows.tag(row)]],
      [t("queues"), queuesCell],
      [t("health"), healthCell, "unbroken"],
    ],
    remove: ({ id }) => call("Admin/DeleteTouchpoint", { id }),
  });
}

/** @type {import("../view.js").Section} */
export async function touchpoints(element, id, signal, part) {
  const signIn = signInOutcome("touchpoint");
  const [connectors] = await Promise.all([call("connectors"), addStyles("admin/touchpoints")]);
  if (id === NEW) return newTouchpoint(element, part, connectors);
  if (id) return touchpointPage(element, { id, tab: part }, connectors, signal);
  if (signIn) {
    toast(t(signIn.succeeded ? "signed_in" : "sign_in_failed"));
    const touchpoint = (await loadTouchpoints(connectors)).find((one) => one.id === signIn.id);
    if (touchpoint && !signal.aborted) return replacePage(addressAfterSignIn(touchpoint, signIn.succeeded));
  }
  await showList(element, connectors);
}
