// Lets the user say what each column of a file holds.

import { h } from "../../lib/dom.js";
import { t, word } from "../../lib/text.js";
import { button, table } from "../../lib/ui.js";

/** @typedef {Extract<Api.ImportColumn, string> | "field" | "none"} Meaning */

/** @type {Record<Api.ImportKind, Meaning[]>} */
const MEANINGS = {
  people: [
    "none",
    "name",
    "first_name",
    "last_name",
    "email",
    "role",
    "queues",
    "phone",
    "team",
    "lead_of",
    "skills",
    "capacity",
  ],
  queues: [
    "none",
    "name",
    "target_percent",
    "target_seconds",
    "dispositions",
    "disposition_required",
    "wrap_up_seconds",
  ],
  contacts: ["none", "name", "first_name", "last_name", "email", "phone", "id", "link", "company", "field", "contact"],
  templates: ["none", "name", "collection", "channel", "language", "text"],
  cases: [
    "none",
    "id",
    "subject",
    "state",
    "name",
    "email",
    "phone",
    "created",
    "updated",
    "queues",
    "owner",
    "priority",
    "mailbox",
    "field",
    "sent",
    "author",
    "author_name",
    "text",
    "message_id",
  ],
};

/** @param {Api.ImportColumn | null} column @returns {Meaning} */
function meaningOf(column) {
  if (!column) return "none";
  return typeof column === "string" ? column : "field";
}

/** @param {Meaning} meaning @param {string} title @returns {Api.ImportColumn | null} */
function columnOf(meaning, title) {
  if (meaning === "none") return null;
  return meaning === "field" ? { field: title.replace(/^field:\s*/i, "") } : meaning;
}

/**
 * @param {import("./file-upload.js").FileImport} job @param {boolean} isOpen
 * @param {(assigned: Api.ImportAssignment[]) => unknown} onChange
 */
export function columnChooser({ kind, headings, assigned }, isOpen, onChange) {
  const chosen = new Map(assigned.map((one) => [one.title, one]));

  /** @param {Api.ImportHeading} heading */
  function choice({ title, column }) {
    const label = (/** @type {Meaning} */ value) => (kind === "cases" && value === "field" ? "case_field" : value);
    const options = MEANINGS[kind].map((value) => h("option", { value }, word("import_column", label(value))));
    const select = h("select", { "aria-label": title }, options);
    select.value = meaningOf(column);
    select.onchange = () => {
      chosen.set(title, { title, column: columnOf(MEANINGS[kind][select.selectedIndex], title) });
      // The preview below no longer shows what the user wants, so the styles hide it.
      element.classList.add("is-changed");
    };
    return select;
  }

  const rows = headings.map((heading) => ({ ...heading, id: heading.title }));
  const list = table(t("import_assign"), rows, [
    [t("import_file_column"), ({ title }) => h("span", { dir: "auto" }, title)],
    [t("import_example"), ({ example }) => h("span", { class: "muted", dir: "auto" }, example), "prose"],
    [t("import_as"), choice],
  ]);
  const apply = button(t("import_use_columns"), () => onChange([...chosen.values()]));
  const element = h(
    "details",
    { class: "import-columns", open: isOpen },
    h("summary", {}, t("import_assign")),
    h("div", "stack", list, h("div", "bar", apply)),
  );
  return element;
}
