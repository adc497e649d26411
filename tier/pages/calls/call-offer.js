// The offers to call a number that belongs to no open contact. The code that dials is loaded only when one is taken.

import { isolated, t } from "../lib/text.js";
import { button } from "../lib/ui.js";
import { directory } from "../shell/session.js";

const NUMBER = /^\+?\d{3,17}$/;

export const mayCall = () => Boolean(directory.agent) && directory.lines.length > 0;

/** @param {string} [number] as typed */
export const openDialPad = async (number) => (await import("./dial.js")).askNumber(number);

/** The offer to call what is typed into a search, if that looks like a number. @param {string} typed */
export function callOffer(typed) {
  const number = typed.trim();
  if (!mayCall() || !NUMBER.test(number.replace(/[\s()./-]/g, ""))) return null;
  return { label: t("call_this_number", { number: isolated(number) }), open: () => openDialPad(number) };
}

/** The same as a button. @param {string} typed */
export function callOfferButton(typed) {
  const offer = callOffer(typed);
  return offer && button(offer.label, offer.open, { icon: "phone" });
}
