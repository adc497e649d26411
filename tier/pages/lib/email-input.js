// Fields for e-mail addresses. `type="email"` would refuse josé@example.com, and turn müller.example into xn--….

import { h } from "./dom.js";

/** The rough shape; the server has the exact rules. @param {string} text */
export const isEmail = (text) => /^[^\s@]+@[^\s@.]+(\.[^\s@.]+)+$/.test(text.trim());

/** @param {Record<string, unknown>} attributes @param {string} complaint shown for a text that is no address */
export function emailInput(attributes, complaint) {
  const keyboard = { inputmode: "email", autocapitalize: "none", autocorrect: "off", spellcheck: "false" };
  const input = h("input", { ...attributes, ...keyboard, type: "text" });
  input.oninput = () => input.setCustomValidity(!input.value.trim() || isEmail(input.value) ? "" : complaint);
  return input;
}
