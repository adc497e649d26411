// The button that tries a form's unsaved routing settings on last week's conversations.

import { t } from "../lib/text.js";
import { button } from "../lib/ui.js";
import { hasAny } from "../shell/rights.js";

/** @typedef {import("../lib/dialog.js").Question & {fields: Field[], toChange: (values: Json) => Api.WhatIfSettingsChange}} RoutingQuestion */

/** It is absent for a user who may not see planning. @param {() => Api.WhatIfSettingsChange} readChange */
export function tryLastWeekButton(readChange) {
  if (!hasAny("planning.view", "planning.manage")) return null;
  const element = button(t("try_last_week"), async () => {
    if (!element.form?.reportValidity()) return;
    const { tryOnLastWeek } = await import("../planning/what-if/last-week.js");
    await tryOnLastWeek(readChange());
  });
  return element;
}
