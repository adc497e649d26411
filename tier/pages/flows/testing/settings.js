// The test settings: the channel, the contact, the site's data and the queue statistics.

import { h } from "../../lib/dom.js";
import { fields } from "../../lib/form.js";
import { button } from "../../lib/ui.js";
import { CHANNELS } from "../../shell/labels.js";
import { isSetUp } from "../case-variables.js";
import { list, liveForm, oneOf, pairs } from "../controls.js";
import { choices, field, t } from "../texts.js";

/** Each run draws its splits again. */
export const newSeed = () => crypto.getRandomValues(new Uint32Array(1))[0];

/** @param {{channel?: string}} facts */
export const isCall = ({ channel }) => channel === "voice";

/** A number that Spain gives to nobody. */
export const SAMPLE_CALLER = "+34500000000";

/** @param {Flow} flow */
const isTestedWithCalls = ({ cases }) => cases.length > 0 && cases.every(({ facts }) => isCall(facts));

/** @param {Flow} flow @returns {Api.FlowCase} */
export const newCase = (flow) => ({
  name: "",
  facts: {
    channel: isTestedWithCalls(flow) ? "voice" : "chat",
    ...(isTestedWithCalls(flow) && { has_audio: flow.cases[0].facts.has_audio }),
    touchpoint: "",
    subject: "",
    page: "",
    country: "",
    contact: { name: "", id: "", email: "", phone: "", properties: {} },
    form: {},
    data: isTestedWithCalls(flow) ? { caller: SAMPLE_CALLER, dialled: "" } : {},
    seed: newSeed(),
    splits: {},
  },
  figures: { queues: {}, is_agent_available: true, has_callbacks: true },
  inputs: [],
  expect: { step: "", ending: null, says: [], variables: {} },
});

/** Answers in one language would not fit another, so the chat starts again. @param {Api.FlowCase} sample @param {string} language @returns {Api.FlowCase} */
export function withLanguage(sample, language) {
  if (language === (sample.facts.language ?? "")) return sample;
  return {
    ...sample,
    name: "",
    inputs: sample.inputs.slice(0, isCall(sample.facts) ? 0 : 1),
    facts: { ...sample.facts, language },
  };
}

/** @param {string[]} queues */
function queueFigures(queues) {
  /** @type {Partial<Field>} */
  const count = { type: "number", min: 0, max: 1_000_000 };
  const columns = [
    field("queue", { ...oneOf(queues), required: true }),
    field("available", { ...count, required: true }),
    field("waiting", { ...count, required: true }),
    field("expected_wait", { ...count, name: "wait_s" }),
    field("is_open", { name: "open", type: "checkbox" }),
  ];
  return list({
    add: t("add_queue"),
    isFramed: true,
    fresh: (all) => {
      const queue = queues.find((name) => !all.some((one) => one.queue === name));
      return { queue, open: true, available: 1, waiting: 0 };
    },
    entry: (figures) => fields(columns, figures),
  });
}

/** @param {Flow} flow @param {Fields} taken @returns {Partial<Field>} */
const splitChoices = (flow, taken) => ({
  control() {
    const splits = flow.steps.flatMap((step) => {
      if (step.kind !== "split") return [];
      const shares = step.shares.map(({ name }) => name);
      return [{ name: step.name, label: t("share_at", step), ...oneOf(shares, t("by_chance")) }];
    });
    const { element, read } = fields(splits, taken);
    return { element, read: () => Object.fromEntries(Object.entries(read()).filter(([, share]) => share)) };
  },
});

/** A flow's file has the case and the company only if a test sets them. @param {Json} values */
function withCaseAndCompany({ case_number, case_fields, company_name, company_fields, ...others }) {
  const hasCase = case_number || Object.keys(case_fields).length > 0;
  const hasCompany = company_name || Object.keys(company_fields).length > 0;
  return {
    ...others,
    case: hasCase ? { state: "open", ...others.case, number: case_number, fields: case_fields } : undefined,
    company: hasCompany ? { name: company_name, fields: company_fields } : undefined,
  };
}

/** @param {Api.FlowCase} sample @param {Json} values @returns {Api.FlowCase} */
function withValues(sample, values) {
  const { name, id, email, phone, properties, caller, dialled, queues, is_agent_available, has_callbacks, ...facts } =
    values;
  if (isCall(facts)) facts.data = { ...facts.data, caller, dialled };
  facts.has_audio = (isCall(facts) && facts.has_audio) || undefined;
  const isSameKind = isCall(facts) === isCall(sample.facts) && facts.has_audio === sample.facts.has_audio;
  /** @param {Json} row */
  const entry = ({ queue, wait_s, ...figures }) => [queue, { ...figures, wait_s: wait_s ?? undefined }];
  return {
    ...sample,
    // A customer's messages are no caller's.
    inputs: isSameKind ? sample.inputs : [],
    facts: { ...facts, country: facts.country.toUpperCase(), contact: { name, id, email, phone, properties } },
    figures: { queues: Object.fromEntries(queues.map(entry)), is_agent_available, has_callbacks },
  };
}

/** @param {Api.FlowCase} sample */
function valuesOf({ facts, figures }) {
  const queues = Object.entries(figures.queues).map(([queue, one]) => ({ queue, ...one }));
  const { caller = "", dialled = "", ...headers } = facts.data;
  const ofCall = isCall(facts) ? { caller, dialled, data: headers } : { caller: SAMPLE_CALLER };
  const ofCase = {
    case_number: facts.case?.number,
    case_fields: facts.case?.fields,
    company_name: facts.company?.name,
    company_fields: facts.company?.fields,
  };
  return { ...facts, ...facts.contact, ...figures, ...ofCall, ...ofCase, queues };
}

/** @param {FlowEditor} editor @returns {Field[]} */
const settingsFields = (editor) => [
  field("channel", { type: "select", choices: choices("channel", CHANNELS) }),
  field("has_audio", { type: "checkbox", when: isCall }),
  field("row_field.data.caller", { name: "caller", hint: t("caller_hint"), when: isCall }),
  field("row_field.data.dialled", { name: "dialled", when: isCall }),
  field("has_callbacks", { type: "checkbox", when: isCall }),
  field("touchpoint"),
  field("row_field.contact.name", { name: "name" }),
  field("row_field.contact.id", { name: "id" }),
  field("row_field.contact.email", { name: "email" }),
  field("row_field.contact.phone", { name: "phone" }),
  field("row_field.case.number", { name: "case_number" }),
  field("row_field.company.name", { name: "company_name", when: () => isSetUp("company.name") }),
  field("subject"),
  field("page"),
  field("country", { hint: t("country_hint") }),
  field("is_agent_available", { type: "checkbox" }),
  field("properties", pairs("field", "value")),
  field("case_fields", { ...pairs("field", "value"), when: () => isSetUp("case.fields") }),
  field("company_fields", { ...pairs("field", "value"), when: () => isSetUp("company.fields") }),
  field("form", pairs("field", "value")),
  field("site_data", { name: "data", ...pairs("field", "value") }),
  field("queues", { control: queueFigures(editor.names.queues), hint: t("figures_hint") }),
  field("shares", { name: "splits", ...splitChoices(editor.draft.flow, editor.sample.facts.splits) }),
];

/** As in a step's form, each change counts at once. @param {FlowEditor} editor */
export function testSettings(editor) {
  const { sample } = editor;
  const has_audio = isCall(sample.facts) ? sample.facts.has_audio : editor.names.has_audio;
  const form = liveForm(settingsFields(editor), { ...valuesOf(sample), has_audio }, (values) => {
    editor.sample = withValues(sample, withCaseAndCompany(values));
  });
  const back = button(t("back_to_test"), () => form.reportValidity() && editor.show("test"), { icon: "back" });
  return h("div", "stack test-settings", h("div", "bar", h("h2", "grow", t("test_settings")), back), form);
}
