// The list of calibrations.

import { h } from "../../lib/dom.js";
import { dateTime, t, word } from "../../lib/text.js";
import { table } from "../../lib/ui.js";
import { call, url } from "../../shell/session.js";
import { pagedList } from "../paged-list.js";

/** @param {Api.CalibrationRow} calibration */
export const calibrationState = ({ closed_at }) =>
  closed_at === null ? h("span", "tag good", t("calibration_open")) : h("span", "tag", t("calibration_closed"));

/** @param {Api.CalibrationRow} calibration */
export const calibrationProgress = ({ submitted, reviewers }) => t("calibration_progress", { submitted, reviewers });

/** @param {Api.CalibrationRow[]} rows */
const calibrationTable = (rows) =>
  table(
    word("quality_tab", "calibrations"),
    rows,
    [
      [t("started"), (one) => h("a", { href: url(`/quality/calibrations/${one.id}`) }, dateTime(one.created_at))],
      [t("agent"), (one) => one.agent_name],
      [t("scorecard"), (one) => one.scorecard_name],
      [t("reviewers"), calibrationProgress],
      [t("review_state"), calibrationState],
    ],
    word("quality_none", "calibrations"),
  );

export const calibrationList = () => pagedList((before) => call("quality/calibrations", { before }), calibrationTable);
