// The “Assign” step in the editor.

import { list, oneOf, onlyIf, seconds, select, single } from "../controls.js";
import { pathIcon } from "../icons.js";
import { field, t } from "../texts.js";

/** @param {FlowEditor} editor */
const queues = ({ names }) =>
  list({
    add: t("add_queue"),
    isOrdered: true,
    fresh: (all) => names.queues.find((name) => !all.includes(name)) ?? "",
    entry: (name) => single(field("queue", { type: "select", choices: names.queues.map((one) => [one, one]) }), name),
  });

/** @type {import("./definition.js").StepDefinition<"assign">} */
export const assignStep = {
  category: "ending",
  icon: () => pathIcon("M12 4a4 4 0 1 0 .01 0zM4.5 21c.5-4 3.5-6 7.5-6s7 2 7.5 6"),
  defaults: () => ({
    queues: [],
    skills: [],
    agent: "",
    insist_s: 60,
    priority: null,
    accept: "touchpoint",
    ring_s: 30,
    wait_s: 0,
  }),
  exits: (step) => ({ required: step.wait_s > 0 ? ["timeout"] : [], optional: ["nobody", "error"] }),
  fields: (editor) => [
    field("queues", { control: queues(editor), hint: t("queues_hint") }),
    field("skills", {
      type: "several",
      choices: editor.names.skills.map((name) => [name, name]),
      when: ({ agent, skills }) => (!agent && editor.names.skills.length > 0) || skills.length > 0,
    }),
    field("agent", {
      ...oneOf(editor.names.agents, t("any_agent")),
      when: ({ agent, skills }) => Boolean(agent) || !skills.length,
    }),
    field("insist_s", {
      ...seconds,
      hint: t("insist_hint"),
      when: ({ agent, skills }) => Boolean(agent) || skills.length > 0,
    }),
    field("priority", { type: "number", min: 0, max: 255, hint: t("priority_hint") }),
    field("accept", select("accept", ["touchpoint", "manual", "automatic", "inbox"])),
    field("ring_s", { ...seconds, ...onlyIf("accept", "manual") }),
    field("wait_s", { ...seconds, hint: t("wait_hint") }),
  ],
  summary: (step, flow) =>
    [step.queues.join(", ") || flow.fallback_queue, step.agent, ...step.skills].filter(Boolean).join(" · "),
};
