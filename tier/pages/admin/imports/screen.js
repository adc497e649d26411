// Import and export as CSV: a file is chosen, previewed, and only then stored.

import { h, patch } from "../../lib/dom.js";
import { addStyles } from "../../lib/styles.js";
import { number, t, word } from "../../lib/text.js";
import { button, explain, toast } from "../../lib/ui.js";
import { has } from "../../shell/rights.js";
import { navigate, url } from "../../shell/session.js";
import { columnChooser } from "./column-mapping.js";
import { FileImport, Report } from "./file-upload.js";
import { rowsOf, sentence } from "./results.js";

/** Each kind of file with the right that it needs. @type {[Api.ImportKind, Api.Right][]} */
const KINDS = [
  ["people", "people.manage"],
  ["queues", "routing.manage"],
  ["contacts", "customer_data.manage"],
  ["templates", "templates.manage"],
  ["cases", "cases.import"],
];
const NAMES_SHOWN_MAX = 12;

/** @param {Event} event */
const askBeforeLeaving = (event) => event.preventDefault();

class Screen {
  /** @type {Api.ImportOptions} */
  options = { create_queues: false, create_teams: false, keep_columns: false };
  /** @type {FileImport | undefined} */
  job;
  isStoring = false;
  /** Screen readers hear each stage's heading. */
  heading = h("h2", { "aria-live": "polite" });
  body = h("div", "stack");
  result = h("section", { class: "stack", tabindex: -1, hidden: true }, this.heading, this.body);

  /** @param {Api.ImportKind} kind */
  constructor(kind) {
    this.kind = kind;
  }

  /** @param {string} title @param {Child[]} content */
  show(title, ...content) {
    const hadFocus = this.result.contains(document.activeElement);
    this.result.hidden = false;
    this.heading.textContent = title;
    this.body.replaceChildren(h("div", "stack", content));
    if (hadFocus) this.result.focus({ preventScroll: true });
  }

  /** @param {string} title @param {FileImport} job */
  showProgress(title, job) {
    const line = h("div", "bar import-progress");
    job.onProgress = (rows) => {
      if (!this.result.isConnected && !this.isStoring) job.stop();
      const isCounted = job.total > rows || this.isStoring;
      patch(
        line,
        h("progress", { key: isCounted, "aria-label": title, max: job.total || 1, value: isCounted ? rows : null }),
        h("span", "muted", t(isCounted ? "import_done_of" : "import_read", { count: rows, total: number(job.total) })),
        button(t("import_stop"), () => job.stop()),
      );
    };
    job.onProgress(0);
    this.show(title, line);
  }

  /** @param {File | undefined} file @param {Api.ImportAssignment[]} assigned */
  async choose(file, assigned = []) {
    if (!file) return;
    if (this.isStoring) return toast(t("import_busy"));
    this.job?.stop();
    const job = new FileImport(file, this.kind, { ...this.options }, assigned);
    const report = new Report();
    this.job = job;
    try {
      this.showProgress(t("import_checking", { name: file.name }), job);
      await job.readHeadings();
      const isWhole = (await job.count()) && (await job.preview(report));
      if (job !== this.job) return;
      if (isWhole) this.showPreview(job, report);
      else this.show(t("import_not_stored"));
    } catch (error) {
      if (job === this.job)
        this.show(t("import_refused", { name: file.name }), trouble(error), this.columns(job, !job.total));
    }
  }

  /** @param {FileImport} job @param {boolean} isOpen */
  columns(job, isOpen) {
    return job.headings.length > 0 && columnChooser(job, isOpen, (assigned) => this.choose(job.file, assigned));
  }

  /** @param {FileImport} job @param {Report} report */
  showPreview(job, report) {
    const { bad, changed } = report.counts;
    const count = report.counts.new + changed;
    const verb = t("import_n_rows", { count });
    const hasChoice = this.options.keep_columns || report.notes.has("import_columns_left_out");
    this.show(
      t("import_preview", { name: job.file.name }),
      notes(report),
      this.columns(job, false),
      has("routing.manage") && this.optionToCreate("create_queues", report.missingQueues, job.file),
      has("teams.manage") && this.optionToCreate("create_teams", report.missingTeams, job.file),
      this.kind === "contacts" && hasChoice && this.option("keep_columns", t("import_keep_columns"), job.file),
      h(
        "div",
        "bar import-actions",
        count > 0 && button(verb, () => this.store(job), { look: "primary" }),
        h(
          "p",
          "muted",
          count ? t("import_nothing_yet") : t("import_nothing_to_do"),
          " ",
          bad > 0 && t("import_bad_hint"),
        ),
      ),
      rowsOf(report),
    );
  }

  /** @param {"create_queues" | "create_teams"} name @param {Map<string, string>} missing @param {File} file */
  optionToCreate(name, missing, file) {
    const names = [...missing.values()];
    const listed = names.length > NAMES_SHOWN_MAX ? [...names.slice(0, NAMES_SHOWN_MAX), "…"] : names;
    const label = t(`import_${name}`, { count: names.length, names: listed.join(", ") });
    return names.length > 0 && this.option(name, label, file);
  }

  /** @param {keyof Api.ImportOptions} name @param {string} label @param {File} file */
  option(name, label, file) {
    const onchange = () => {
      this.options[name] = !this.options[name];
      this.choose(file, this.job?.assigned);
    };
    return h(
      "label",
      "bar import-option",
      h("input", { type: "checkbox", checked: this.options[name], onchange }),
      label,
    );
  }

  /** @param {FileImport} job */
  async store(job) {
    const report = new Report();
    const again = button(t("import_continue"), () => this.choose(job.file, job.assigned), { look: "primary" });
    const showStopped = (/** @type {Child} */ cause) =>
      this.show(
        t("import_stopped"),
        cause,
        h("div", "bar import-actions", again, h("p", "muted", t("import_stopped_hint"))),
        rowsOf(report),
      );
    this.isStoring = true;
    addEventListener("beforeunload", askBeforeLeaving);
    this.showProgress(t("import_storing", { name: job.file.name }), job);
    try {
      if (await job.apply(report)) this.showDone(job, report);
      else showStopped(null);
    } catch (error) {
      showStopped(trouble(error));
    }
    this.isStoring = false;
    removeEventListener("beforeunload", askBeforeLeaving);
    if (!this.result.isConnected) toast(this.heading.textContent);
  }

  /** @param {FileImport} job @param {Report} report */
  showDone(job, report) {
    const invite = () => navigate(url("/admin/people", { state: "new" }));
    this.show(
      t("import_done", { name: job.file.name }),
      report.counts.bad > 0 && h("p", "muted", t("import_bad_left")),
      this.kind === "people" &&
        report.counts.new > 0 &&
        h(
          "div",
          "bar import-actions",
          button(t("import_invite"), invite, { look: "primary" }),
          h("p", "muted", t("import_invite_hint")),
        ),
      rowsOf(report),
    );
  }

  /** The place for a file, by a button or by dropping it. */
  picker() {
    const input = h("input", { type: "file", accept: ".csv,.tsv,.txt,text/csv", hidden: true });
    input.onchange = () => {
      this.choose(input.files?.[0]);
      // This lets the user choose the same file again after correcting it.
      input.value = "";
    };
    /** @param {DragEvent} event */
    const ondrop = (event) => {
      event.preventDefault();
      this.choose(event.dataTransfer?.files[0]);
    };
    const download = (/** @type {string} */ what, /** @type {string} */ label) =>
      h("a", { href: url(`/api/download/${what}`), download: true }, label);
    return h(
      "div",
      { class: "card padded stack", ondragover: (event) => event.preventDefault(), ondrop },
      h("p", "import-about", word("import_about", this.kind)),
      this.kind === "cases" &&
        h("p", {}, h("a", { href: "/manual/administer/changeover", target: "_blank" }, t("import_from_zendesk"))),
      h(
        "div",
        "bar import-actions",
        button(t("import_choose"), () => input.click()),
        h("span", "muted grow", t("import_drop")),
        download(`sample-${this.kind}`, t("import_sample")),
        this.kind !== "cases" && download(this.kind, word("import_export", this.kind)),
      ),
      input,
    );
  }
}

/** @param {unknown} error */
const trouble = (error) => h("p", { class: "bad", role: "alert" }, explain(error));

/** @param {Report} report */
function notes(report) {
  const items = [...report.notes.values()].map((note) => h("li", {}, sentence(note)));
  return items.length > 0 && h("ul", "import-notes", items);
}

/** @param {HTMLElement} element @param {string} [wanted] */
export async function imports(element, wanted) {
  await addStyles("admin/imports");
  const kinds = KINDS.filter(([, right]) => has(right)).map(([kind]) => kind);
  const screen = new Screen(kinds.find((kind) => kind === wanted) ?? kinds[0]);
  const tabs = kinds.map((kind) =>
    h(
      "a",
      { href: url(`/admin/import/${kind}`), "aria-current": kind === screen.kind ? "page" : null },
      word("import_kind", kind),
    ),
  );
  element.append(
    h("nav", { class: "import-kinds", "aria-label": t("import_content") }, tabs),
    screen.picker(),
    screen.result,
  );
}
