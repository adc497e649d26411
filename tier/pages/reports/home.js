// The home of reports: dashboards, default reports, own and shared ones, and the e-mails.

import { h, patch } from "../lib/dom.js";
import { t, word } from "../lib/text.js";
import { button } from "../lib/ui.js";
import { brokenMarks } from "../references/marks.js";
import { directory, navigate } from "../shell/session.js";
import { sign } from "./icons.js";
import { entries, isRelevant, library } from "./library.js";
import { historyNote } from "./results/loader.js";
import { scheduleList } from "./schedules.js";
import { linkTo } from "./url-state.js";

/** @param {ReportEntry} entry */
function about({ about, saved, content }) {
  if (!saved) return about;
  const parts = [
    word("reports_kind", content.kind),
    saved.owner === directory.user.id
      ? saved.is_shared && t("reports_shared")
      : t("reports_by", { name: saved.owner_name }),
    saved.is_orphan && t("reports_orphan"),
  ];
  return parts.filter(Boolean).join(" · ");
}

/** @param {ReportEntry} entry */
function card(entry) {
  const { id, name, content } = entry;
  return h(
    "a",
    { class: "card report-link", href: linkTo(`/${id}`) },
    sign(content.kind === "report" ? content.chart : content.kind),
    h("span", "about", h("strong", {}, name), " ", h("small", {}, about(entry)), h("span", { "data-marks": id })),
  );
}

/** @param {TextKey} title @param {ReportEntry[]} list @param {Child} [otherwise] */
function shelf(title, list, otherwise) {
  if (!list.length && !otherwise) return null;
  return h(
    "section",
    { class: "stack", "aria-label": t(title) },
    h("h2", {}, t(title)),
    list.length ? h("div", "report-links", list.map(card)) : otherwise,
  );
}

/** The page does not wait for them. @param {HTMLElement} element */
async function showMarks(element) {
  const marks = await brokenMarks("saved_report");
  for (const place of element.querySelectorAll("[data-marks]"))
    patch(place, marks(place.getAttribute("data-marks") ?? ""));
}

/** @param {HTMLElement} element @param {AbortSignal} signal */
export function showHome(element, signal) {
  if (entries().some(({ saved }) => saved)) showMarks(element);
  const all = entries();
  const defaults = all.filter((one) => !one.saved && isRelevant(one));
  const isOwn = (/** @type {ReportEntry} */ { saved }) => saved?.owner === directory.user.id;
  const parts = [
    h(
      "div",
      "bar heading",
      h("div", "grow", h("h1", {}, t("reports")), h("p", "muted", word("reports_scope", library.scope))),
      h("a", { class: "quiet", href: linkTo("/dictionary") }, t("reports_dictionary")),
      button(t("reports_new_dashboard"), () => navigate(linkTo("/new-dashboard")), { icon: "plus" }),
      button(t("reports_new_report"), () => navigate(linkTo("/new-report")), { icon: "plus", look: "primary" }),
    ),
    library.history && h("p", {}, historyNote(undefined)),
    shelf(
      "reports_dashboards",
      defaults.filter(({ content }) => content.kind === "dashboard"),
    ),
    shelf("reports_own", all.filter(isOwn), h("p", "muted", t("reports_own_none"))),
    shelf(
      "reports_defaults",
      defaults.filter(({ content }) => content.kind !== "dashboard"),
    ),

    shelf(
      "reports_of_others",
      all.filter((one) => one.saved && !isOwn(one)),
    ),
    scheduleList(undefined, signal),
  ];
  element.classList.add("reports-home");
  element.append(...parts.flatMap((part) => part || []));
}
