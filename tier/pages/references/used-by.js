// The list of the things that a deletion would affect.

import { h } from "../lib/dom.js";
import { addStyles } from "../lib/styles.js";
import { t, word } from "../lib/text.js";
import { explain } from "../lib/ui.js";
import { call } from "../shell/session.js";
import { kindName, thingLink } from "./things.js";

await addStyles("references");

/** A longer group is folded, so that it does not push the others out of sight. */
const UNFOLDED_MAX = 3;

/** @param {Api.UserGroup} group */
function consequence({ kind, effect }) {
  return word(`deletion_${effect}`, kind, "") || word("deletion", effect);
}

/** A link opens another tab, so that the dialog and its form stay. @param {Api.UserGroup} group */
function entry(group) {
  const { kind, effect, named, unnamed } = group;
  const links = named.map((thing) => thingLink({ kind, ...thing }, "_blank"));
  const others = unnamed > 0 && t(named.length ? "users_further" : "users_unnamed", { count: unnamed });
  const users = h("div", "users", links, others && h("span", "muted", others));
  const summary = h("summary", {}, t("users_folded", { count: named.length + unnamed }));
  return h(
    "li",
    effect,
    h("strong", {}, kindName(kind)),
    named.length > UNFOLDED_MAX ? h("details", {}, summary, users) : users,
    h("small", {}, consequence(group)),
  );
}

/** Nothing if no thing uses them. A deletion does not depend on this search. @param {Api.ThingId[]} things */
export async function usedBy(things) {
  try {
    const groups = await call("references/used-by", { things });
    return (
      groups.length > 0 && h("section", "used-by", h("h3", {}, t("used_by_title")), h("ul", {}, groups.map(entry)))
    );
  } catch (error) {
    return h("p", "notice", t("used_by_unknown"), " ", explain(error));
  }
}
