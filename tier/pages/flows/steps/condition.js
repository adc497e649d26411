// The “Condition” step in the editor.

import { fields } from "../../lib/form.js";
import { condition } from "../condition.js";
import { describeCondition } from "../condition-rows.js";
import { list, namesOf, numbered, uniqueName } from "../controls.js";
import { pathIcon } from "../icons.js";
import { field, t } from "../texts.js";

/** @param {FlowEditor} editor */
const branches = (editor) =>
  list({
    add: t("add_branch"),
    isOrdered: true,
    isFramed: true,
    fresh: (all) => ({ name: numbered(t("branch"), namesOf(all)), when: "" }),
    entry(branch, all) {
      const taken = () => [...namesOf(all()), "otherwise", "error"];
      return fields(
        [field("branch", { name: "name", ...uniqueName(taken) }), field("when", condition(editor))],
        branch,
      );
    },
  });

/** @type {import("./definition.js").StepDefinition<"condition">} */
export const conditionStep = {
  category: "branching",
  icon: () => pathIcon("M12 3l9 9-9 9-9-9z"),
  defaults: () => ({ branches: [{ name: `${t("branch")} 1`, when: "" }] }),
  exits: () => ({ required: ["otherwise"], optional: ["error"] }),
  mainExit: "otherwise",
  ownExits: (step) => namesOf(step.branches),
  fields: (editor) => [field("branches", { control: branches(editor), hint: t("branches_hint") })],
  summary: (step) => step.branches.map(({ when }) => describeCondition(when) || "…").join(" · "),
};
