// The part of Failures that lists the things which name something deleted.

import { localListing } from "../components/editable-table.js";
import { truncatedTags } from "../components/truncated-tags.js";
import { h } from "../lib/dom.js";
import { t, word } from "../lib/text.js";
import { explain } from "../lib/ui.js";
import { call } from "../shell/session.js";
import { kindName, missingText, thingLink } from "./things.js";

/** @param {Api.BrokenThing[]} things */
async function list(things) {
  const listing = localListing({
    title: t("broken_references"),
    load: async () => things.map((thing) => ({ id: `${thing.kind} ${thing.id}`, thing })),
    columns: [
      [t("name"), ({ thing }) => [h("div", {}, thingLink(thing)), h("small", {}, kindName(thing.kind))]],
      [t("broken_missing"), ({ thing }) => truncatedTags(thing.missing.map(missingText)), "prose"],
      [t("broken_effect"), ({ thing }) => word("deletion_broken", thing.kind, word("deletion", "broken")), "prose"],
    ],
  });
  await listing.reload();
  return [things.length > 10 && h("div", "bar toolbar", listing.search), listing.element];
}

/** Nothing if every reference leads somewhere. */
export async function brokenReferences() {
  /** @param {Child} content */
  const section = (content) => h("section", "stack", h("h2", {}, t("broken_references")), content);
  try {
    const { things, unnamed } = await call("references/broken");
    if (!things.length && !unnamed) return undefined;
    return section([
      things.length > 0 && (await list(things)),
      unnamed > 0 && h("p", "muted", t("broken_unnamed", { count: unnamed })),
    ]);
  } catch (error) {
    return section(h("p", "notice", t("broken_unknown"), " ", explain(error)));
  }
}
