// A new touchpoint: the gallery of channels, and the first step of the set-up.

import { gallery, listAddress, NEW, showHeading } from "../../components/item-page.js";
import { replacePage } from "../../components/leave-guard.js";
import { showForm } from "../../components/page-form.js";
import { h } from "../../lib/dom.js";
import { t, word } from "../../lib/text.js";
import { channelIcon } from "../../shell/labels.js";
import { url } from "../../shell/session.js";
import { tabAddress, tabBar } from "./navigation.js";
import { routingQuestion } from "./routing.js";
import { setupSteps } from "./tabs.js";

/** In the order of the gallery. @type {Api.Channel[]} */
const CHANNELS = ["chat", "email", "whatsapp", "sms", "messenger", "voice", "digital_connect"];
const GALLERY_PATH = `/admin/touchpoints/${NEW}`;

/** @param {Api.Channel} channel @returns {import("../../components/item-page.js").GalleryCard} */
const channelCard = (channel) => ({
  href: url(`${GALLERY_PATH}/${channel}`),
  sign: h("span", { class: "kind-sign", "data-channel": channel }, channelIcon(channel)),
  title: word("channel", channel),
  text: word("channel_use", channel),
  note: word("channel_needs", channel),
});

/** @param {HTMLElement} element @param {Api.Channel} channel @param {Api.Connector[]} connectors */
async function firstStep(element, channel, connectors) {
  showHeading(element, `${t("new_touchpoint")}: ${word("channel", channel)}`, url(GALLERY_PATH));
  const connector = connectors.find((one) => one.channel === channel && one.is_offered);
  const steps = setupSteps(connector).map((tab) => ({ tab }));
  const { question, savedId } = await routingQuestion(`CHANNEL_${channel.toUpperCase()}`, connectors);
  const onSaved = () => element.isConnected && replacePage(tabAddress(savedId(), "settings", true));
  element.append(tabBar(steps, "general", connector, true));
  showForm(
    element,
    { ...question, verb: t("save_and_continue") },
    { onSaved, cancelAddress: listAddress("touchpoints") },
  );
}

/** @param {HTMLElement} element @param {string | undefined} chosen the channel in the address @param {Api.Connector[]} connectors */
export async function newTouchpoint(element, chosen, connectors) {
  const channel = CHANNELS.find((one) => one === chosen);
  if (channel) return firstStep(element, channel, connectors);
  showHeading(element, t("new_touchpoint"), listAddress("touchpoints"));
  element.append(h("p", "muted", t("choose_touchpoint_channel")), gallery(CHANNELS.map(channelCard)));
}
