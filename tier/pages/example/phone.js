// The simulated customer's phone, on one channel.

import { toBase64 } from "../lib/base64.js";
import { h, patch } from "../lib/dom.js";
import { post } from "../lib/net.js";
import { t } from "../lib/text.js";
import { button, iconButton, once } from "../lib/ui.js";

const REFRESH_MS = 1000;

const channel = /** @type {Api.Channel} */ (new URLSearchParams(location.search).get("channel") ?? "sms");
const isSms = channel === "sms";
const list = h("div", { class: "thread", role: "log", tabindex: 0, "aria-label": t("messages") });
const input = h("input", {
  required: true,
  autocomplete: "off",
  "aria-label": t("text"),
  placeholder: isSms ? t("try_stop") : null,
});

/** @param {Api.SimulatedText} message */
const bubble = ({ id, text, is_own, is_read }) =>
  h(
    "div",
    { key: id, class: `message ${is_own ? "own" : ""}` },
    h("div", { class: "bubble", dir: "auto" }, text),
    is_read && h("div", "receipt", t("state.read")),
    !is_own && !isSms && button("👍", () => exchange({ reaction: id })),
  );

/** @param {Api.SimulatedAct} [act] */
async function exchange(act) {
  /** @type {Api.SimulatedText[]} */
  const messages = await post("/try/phone", { channel, act });
  const isNew = messages.length !== list.childElementCount;
  patch(list, messages.map(bubble));
  if (isNew) list.scrollTo(0, list.scrollHeight);
}

const onsubmit = once(async () => {
  const text = input.value;
  input.value = "";
  await exchange({ text });
});
const picker = h("input", { type: "file", hidden: true });
picker.onchange = once(async () => {
  const [file] = picker.files ?? [];
  picker.value = "";
  if (file) await exchange({ file: { name: file.name, data: await toBase64(file) } });
});
const form = h(
  "form",
  { class: "bar", onsubmit },
  input,
  h("button", "primary", t("send")),
  picker,
  iconButton("file", t("attach"), () => picker.click()),
  !isSms && button(t("share_location"), () => exchange("location")),
);
document.body.append(
  h("main", "phone", h("h1", "unseen", t("try_phone")), h("p", "notice calm", t("try_phone_text")), list, form),
);
await exchange();
// The next poll makes up for a failed one.
setInterval(() => exchange().catch(() => {}), REFRESH_MS);
