// Forms from a list of fields.

import { focus, h, patch } from "./dom.js";
import { parseDuration, writeDuration } from "./duration.js";
import { emailInput } from "./email-input.js";
import { t } from "./text.js";
import { button, iconButton } from "./ui.js";

/** Names a stored value that its field does not offer. The staff's pages know the names of deleted things. */
export const unoffered = { label: (/** @type {string} */ value) => value };

/** @typedef {{element: HTMLElement, read(): Json, refresh?(): void}} Control */

let lastId = 0;

/** A field whose label is the text of its name. @param {TextKey} name @param {Partial<Field>} [more] @returns {Field} */
export const field = (name, more) => ({ name, label: t(name), ...more });

/** @param {Field} field @param {HTMLElement} input @param {() => Json} read @returns {Control} */
function labelled({ label, hint, required, type }, input, read) {
  input.id = `field-${++lastId}`;
  input.toggleAttribute("required", Boolean(required));
  if (hint) input.setAttribute("aria-describedby", `${input.id}-hint`);
  const parts = [h("label", { for: input.id }, label), input, hint && h("small", { id: `${input.id}-hint` }, hint)];
  return { element: h("fieldset", { class: `field is-${type ?? "text"}`, role: "none" }, parts), read };
}

/** Whitespace alone does not fill a required field. @param {HTMLInputElement | HTMLTextAreaElement} input */
function clearWhitespace(input) {
  input.addEventListener("change", () => {
    if (!input.value.trim()) input.value = "";
  });
}

/** @param {Field} field @param {Child[]} children */
const group = ({ label, hint, type }, ...children) =>
  h("fieldset", `field is-${type}`, h("legend", {}, label), hint && h("small", {}, hint), children);

/** @type {Record<string, (field: Field, value: Json) => Control>} */
const CONTROLS = {
  text(field, value) {
    const { type = "text", min, max, placeholder, autocomplete = "off" } = field;
    const attributes = { type, min, max, placeholder, autocomplete, value };
    const input = type === "email" ? emailInput(attributes, t("bad_email")) : h("input", attributes);
    if (input.type === "text") clearWhitespace(input);
    const number = () => (input.value === "" ? null : input.valueAsNumber);
    return labelled(
      field,
      input,
      type === "number" ? number : () => (type === "password" ? input.value : input.value.trim()),
    );
  },
  duration(field, value) {
    const input = h("input", { value: writeDuration(value) });
    input.oninput = () => input.setCustomValidity(Number.isNaN(parseDuration(input.value)) ? t("bad_duration") : "");
    return labelled(field, input, () => parseDuration(input.value));
  },
  checkbox(field, value) {
    const input = h("input", { type: "checkbox", checked: Boolean(value) });
    return labelled(field, input, () => input.checked);
  },
  file(field) {
    const input = h("input", { type: "file", accept: field.endings?.map((ending) => `.${ending}`).join() });
    return labelled(field, input, () => input.files?.[0]);
  },
  textarea(field, value) {
    const input = h("textarea", { rows: 3, value });
    clearWhitespace(input);
    return labelled(field, input, () => input.value.trim());
  },
  lines(field, value) {
    const { element, read } = CONTROLS.textarea({ hint: t("one_per_line"), ...field }, value?.join("\n"));
    return {
      element,
      read: () => [
        ...new Set(
          String(read())
            .split(/\s*\n\s*/)
            .filter(Boolean),
        ),
      ],
    };
  },
  select(field, value) {
    const input = h("select");
    /** @param {string | undefined} chosen */
    function list(chosen) {
      const known = field.current?.() ?? field.choices ?? [];
      // A value that was set through the API stays.
      const all =
        chosen && !known.some(([one]) => one === chosen) ? [...known, [chosen, unoffered.label(chosen)]] : known;
      patch(
        input,
        all.map(([one, label]) => h("option", { key: one, value: one }, label)),
      );
      input.selectedIndex = Math.max(
        0,
        all.findIndex(([one]) => one === chosen),
      );
    }
    list(value);
    return { ...labelled(field, input, () => input.value), refresh: () => list(input.value) };
  },
  several(field, value) {
    // In the order of choosing, which is that of preference.
    const chosen = new Set(value);
    const box = (/** @type {Choice} */ [one, label]) =>
      h(
        "label",
        {},
        h("input", {
          type: "checkbox",
          checked: chosen.has(one),
          onchange: () => chosen.delete(one) || chosen.add(one),
        }),
        label,
      );
    // A value that is no longer offered must stay removable.
    const gone = [...chosen].filter((one) => !field.choices?.some(([offered]) => offered === one));
    const boxes = [...(field.choices ?? []).map(box), ...gone.map((one) => box([one, unoffered.label(one)]))];
    return { element: group(field, h("div", "boxes", boxes)), read: () => [...chosen] };
  },
  rows(field, value) {
    /** @type {Set<Control>} */
    const rows = new Set();
    const addEmpty = () => focus(add({}).querySelector("input, select, textarea"));
    const more = button(field.addLabel ?? t("add"), addEmpty, { icon: "plus" });
    const element = group(field, more);
    /** @param {Json} values */
    function add(values) {
      const row = fields(field.fields ?? [], values);
      const line = h(
        "div",
        "row",
        row.element,
        iconButton("close", t("remove"), () => {
          rows.delete(row);
          line.remove();
          more.focus();
        }),
      );
      rows.add(row);
      more.before(line);
      return line;
    }
    for (const values of value ?? []) add(values);
    return { element, read: () => [...rows].map((row) => row.read()) };
  },
};

/**
 * Values without a field pass through.
 * @param {Field[]} list @param {Json} values @returns {Required<Control>}
 */
export function fields(list, values = {}) {
  /** @param {Field} field @param {Json} value */
  const control = (field, value) => (field.control ?? CONTROLS[field.type ?? ""] ?? CONTROLS.text)(field, value);
  const controls = list.map((field) => control(field, values[field.name]));
  const read = () => ({ ...values, ...Object.fromEntries(list.map(({ name }, at) => [name, controls[at].read()])) });
  const remarks = list.map(({ remark }) => remark && h("p", { class: "remark", role: "status" }));
  function reveal() {
    const now = read();
    for (const [at, { when, remark }] of list.entries()) {
      for (const name of ["hidden", "disabled"]) controls[at].element.toggleAttribute(name, when?.(now) === false);
      remarks[at]?.replaceChildren(remark?.(now) ?? "");
    }
  }
  let former = read();
  /** @param {Event} event */
  function onchange({ target }) {
    const changed = list[controls.findIndex(({ element }) => element.contains(/** @type {Node} */ (target)))];
    const filled = changed?.fills?.(read(), former) ?? {};
    for (const [at, field] of list.entries()) {
      if (field === changed || !(field.name in filled)) continue;
      const { element } = controls[at];
      controls[at] = control(field, filled[field.name]);
      element.replaceWith(controls[at].element);
    }
    former = read();
    reveal();
  }
  reveal();
  return {
    element: h(
      "div",
      { class: "fields", onchange },
      controls.map(({ element }, at) => [element, remarks[at]]),
    ),
    read,
    refresh() {
      for (const control of controls) control.refresh?.();
    },
  };
}
