// The places in the call bar that other features fill. `emit("calls")` draws them again.

import { h } from "../lib/dom.js";
import { icon } from "../lib/icons.js";

/** @typedef {import("./call-tracker.js").TrackedCall} TrackedCall */

export const additions = {
  /** @type {((one: TrackedCall) => Child)[]} */
  controls: [],
  /** @type {(() => Child)[]} */
  rows: [],
};

/** Adds buttons to the row of the agent's own call. @param {(one: TrackedCall) => Child} draw */
export const addControls = (draw) => additions.controls.push(draw);

/** Adds rows below those of the agent's own calls. @param {() => Child} draw */
export const addRows = (draw) => additions.rows.push(draw);

/** The phone in the browser fills this in when it is loaded. */
export const phoneView = {
  /** @type {(conversation: string) => Child} */
  controls: () => null,
  /** Its warnings, and a row for each call whose controls no other row shows. @type {() => Child} */
  rows: () => null,
  /** Whether this browser has answered a call. @type {(conversation: string) => boolean} */
  hasAnswered: () => false,
  /** Hangs this browser up, if it is in the call. @type {(conversation: string) => Promise<unknown> | undefined} */
  hangUp: () => undefined,
};

/** The conference fills this in when it is loaded. */
export const conferenceView = {
  /** It replaces Hang up while a guest could keep the customer. @type {(conversation: string) => Child} */
  leaveButton: () => null,
};

/** Answer, mute and the like, if the user takes this call in the browser. @param {string} conversation */
export const phoneControls = (conversation) => phoneView.controls(conversation);

/** @param {{key: string, look?: string, sign?: import("../lib/icons.js").Icon, title?: Child, detail?: Child, controls?: Child}} row */
export const callRow = ({ key, look = "", sign = "phone", title, detail, controls }) =>
  h(
    "div",
    { class: `call-row ${look}`, key },
    h("span", "sign", icon(sign)),
    h("div", "words", title ? [h("strong", {}, title), h("span", {}, detail)] : detail),
    h("div", "controls", controls),
  );
