// The notices to administrators of touchpoints, connections and rules that keep failing. Each goes when they work again.

import { h } from "../lib/dom.js";
import { isolated, moment, t, word } from "../lib/text.js";
import { pbxCause } from "./labels.js";
import { directory, url } from "./session.js";

function failingTouchpoints() {
  const [first] = directory.notices;
  if (!first) return null;
  const count = new Set(directory.notices.map(({ touchpoint }) => touchpoint)).size;
  const name = directory.touchpoints.find(({ id }) => id === first.touchpoint)?.name ?? first.touchpoint;
  const isLine = directory.carriage[first.touchpoint]?.channel === "voice";
  const cause = word("cause", isLine ? pbxCause(first.cause) : first.cause);
  const text = count > 1 ? t("touchpoints_failing", { count }) : t("touchpoint_failing", { name, cause });
  return h("p", "notice", text, h("a", { href: url("/admin/touchpoints") }, t("touchpoints")));
}

/** Few windows ever need it. @type {typeof import("../admin/connections/failure-banner.js") | undefined} */
let late;

function failingAutomations() {
  if (!directory.automation_notices.length) return null;
  if (!late)
    import("../admin/connections/failure-banner.js").then(
      (module) => {
        late = module;
      },
      () => {},
    );
  return late?.automationNotice();
}

function reachedLimit() {
  if ((directory.daily_limit_until ?? 0) < Date.now()) return null;
  return h("p", "notice", t("daily_limit_notice"), h("a", { href: url("/admin/daily-limits") }, t("daily-limits")));
}

function restored() {
  if (!directory.has_restore_notice) return null;
  return h("p", "notice", t("restore_notice"), h("a", { href: url("/admin/failures") }, t("restore_notice_link")));
}

function leaversKeys() {
  const keys = directory.leavers_keys;
  if (!keys.length) return null;
  /** This workspace's list comes first. Another needs a new page. @param {Api.KeyKind} kind @param {string} path */
  function link(kind, path) {
    const domains = keys.filter((key) => key.kind === kind).map(({ domain }) => domain);
    const isHere = domains.includes(directory.domain.id);
    const address = isHere ? { href: url(path) } : { href: url(path, { domain: domains[0] }), target: "_self" };
    return domains.length > 0 && h("a", address, word("leavers_keys", kind));
  }
  const text = t("leavers_keys_notice", { count: keys.length });
  return h("p", "notice", text, link("api", "/admin/api-keys"), link("reporting", "/admin/report-keys"));
}

function emergencyCall() {
  const notice = directory.emergency_notice;
  if (!notice || notice.shown_until < Date.now()) return null;
  return h("p", "notice", t("emergency_notice", { name: isolated(notice.agent_name), time: moment(notice.called_at) }));
}

/** The frame draws them again each second. */
export const notices = () => [
  emergencyCall(),
  restored(),
  failingTouchpoints(),
  failingAutomations(),
  reachedLimit(),
  leaversKeys(),
];
