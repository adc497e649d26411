// The company's profile at a provider, with the account's numbers.

import { showForm } from "../../components/page-form.js";
import { toBase64 } from "../../lib/base64.js";
import { dialog } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { field } from "../../lib/form.js";
import { t, word } from "../../lib/text.js";
import { table } from "../../lib/ui.js";
import { call } from "../../shell/session.js";

const PICTURE_MB_MAX = 5;

/** @param {string} base64 */
function picture(base64) {
  const src = URL.createObjectURL(new Blob([Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0))]));
  return h("img", { class: "profile-picture", alt: t("picture"), src, onload: () => URL.revokeObjectURL(src) });
}

/** @param {Api.BusinessNumber} number */
function nameState({ name_state }) {
  const look = { approved: "good", available_without_review: "good", declined: "bad", expired: "bad" }[name_state];
  return h("span", `tag ${look ?? "warm"}`, word("name_state", name_state || "none"));
}

/** @param {Api.BusinessAccount} account */
function numbers({ numbers, numbers_max }) {
  const title = t("numbers_used", { count: numbers.length, max: numbers_max });
  return [
    h("h2", {}, title),
    table(title, numbers, [
      [t("line.number"), ({ number }) => number],
      [t("display_name"), ({ display_name }) => display_name],
      [t("name_state"), nameState],
      [t("quality"), ({ quality }) => word("quality", quality, "–")],
    ]),
  ];
}

/** @param {HTMLElement} element @param {string} touchpoint @param {() => unknown} onSaved */
export async function showProfile(element, touchpoint, onSaved) {
  const account = await call("entrances/profile", { touchpoint });
  const [own] = account.numbers;
  /** @type {import("../../lib/dialog.js").Question} */
  const question = {
    fields: [
      field("profile_about", { name: "about" }),
      field("address"),
      field("email", { type: "email" }),
      field("picture", { type: "file", endings: ["jpg", "jpeg", "png"], hint: t("picture_hint") }),
      field("description", { type: "textarea" }),
      field("websites", { type: "lines", hint: t("websites_hint") }),
    ],
    values: account.profile,
    async action({ picture, ...profile }) {
      if (picture?.size > PICTURE_MB_MAX * 1e6) throw new Error(t("too_large", { size: PICTURE_MB_MAX }));
      await call("entrances/save-profile", { touchpoint, profile, picture: picture && (await toBase64(picture)) });
    },
  };
  const head = h(
    "div",
    "bar",
    account.picture && picture(account.picture),
    own && [h("h2", {}, own.display_name), nameState(own)],
  );
  element.append(head);
  showForm(element, question, { onSaved });
  element.append(h("div", "stack tab-panel", numbers(account)));
}
