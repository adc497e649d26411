// The one form of a person: sign-in, role and desk.

import { field } from "../../lib/form.js";
import { LANGUAGE_CHOICES } from "../../lib/languages.js";
import { choices, t } from "../../lib/text.js";
import { button, toast } from "../../lib/ui.js";
import { CHANNELS, named } from "../../shell/labels.js";
import { call, directory } from "../../shell/session.js";
import { askWithSearch } from "../components/editable-table.js";
import { compare } from "../components/searchable-choices.js";
import { phoneWarning } from "../touchpoints/phone-line.js";
import { invite, ownLanguage, resetPassword } from "./invitations.js";

export const ROLES = ["agent", "supervisor", "administrator"];

/** @type {Api.PersonDetails} */
const NOBODY = { user: null, desk: null, language: null, sso: false, phone: "" };

export const queueChoices = () => named(directory.queues).sort(([, one], [, other]) => compare(one, other));

/** @param {Api.PersonDetails} known */
function userFields({ user, desk }) {
  // An agent of another service may stay without a sign-in.
  const isOptional = !user && Boolean(desk);
  const signsIn = (/** @type {Json} */ { email }) => !isOptional || Boolean(email);
  const isAgentWithoutDesk = (/** @type {Json} */ { role, has_desk }) => role === "agent" && !has_desk;
  return {
    first: [
      field("name", { required: true }),
      field("email", { type: "email", required: !isOptional, hint: isOptional ? t("give_sign_in_hint") : "" }),
      field("role", { type: "select", choices: choices("role", ROLES), when: signsIn }),
      field("mail_language", { name: "language", type: "select", choices: LANGUAGE_CHOICES, when: signsIn }),
      field("has_desk", {
        type: "checkbox",
        when: () => !isOptional && !hasDeskElsewhere({ user, desk }),
        remark(values) {
          if (desk && !values.has_desk) return t("desk_is_deleted");
          return isAgentWithoutDesk(values) && !user?.agent ? t("agent_without_desk") : "";
        },
      }),
    ],
    last: [
      field("domains", {
        type: "several",
        choices: directory.domains.map(({ id, name }) => [id, name]),
        when: ({ role }) => role === "supervisor" && directory.domains.length > 1,
      }),
      field("supervised_queues", {
        type: "several",
        choices: queueChoices(),
        hint: t("bound_queues"),
        when: ({ role }) => role === "supervisor",
      }),
      field(user ? "new_password" : "password", {
        name: "password",
        type: "password",
        autocomplete: "new-password",
        hint: t(user ? "password_stays" : "password_or_invitation"),
        when: signsIn,
      }),
    ],
  };
}

/** @param {Pick<Api.PersonDetails, "user" | "desk">} known */
const hasDeskElsewhere = ({ user, desk }) => Boolean(user?.agent) && !desk;

/** @param {Api.PersonDetails} known @param {(values: Json) => string} warnOfPhone */
function deskFields(known, warnOfPhone) {
  const when = (/** @type {Json} */ { has_desk }) => has_desk;
  const isUnfolded = (/** @type {Json} */ { has_desk, more_of_desk }) => has_desk && more_of_desk;
  const skill = [
    field("skill", { name: "name", required: true }),
    field("level", { type: "number", min: 1, max: 100, required: true }),
  ];
  return [
    field("sip.agent_phone", {
      name: "phone",
      hint: t("sip.agent_phone_hint"),
      remark: warnOfPhone,
      when: ({ has_desk, email }) => has_desk && (!known.desk || Boolean(email)),
    }),
    field("queues", { type: "several", choices: queueChoices(), when }),
    field("skills", { type: "rows", fields: skill, when }),
    field("more_of_desk", { type: "checkbox", when }),
    field("public_name", { hint: t("public_name_hint"), when: isUnfolded }),
    field("capacity", { type: "number", min: 1, max: 100, required: true, hint: t("capacity_hint"), when: isUnfolded }),
    field("channels", {
      type: "several",
      choices: choices("channel", CHANNELS),
      hint: t("channels_hint"),
      when: isUnfolded,
    }),
  ];
}

/** @param {Api.PersonDetails} known */
function toValues({ user, desk, language, phone }) {
  const name = user?.name ?? desk?.name;
  const public_name = desk?.name === name ? "" : desk?.name;
  const capacity = desk?.capacity ?? 100;
  // The cluster lists all channels for an agent that is bound to none.
  const channels = desk && desk.channels.length < CHANNELS.length ? desk.channels : [];
  return {
    domains: [directory.domain.id],
    ...user,
    ...desk,
    name,
    queues: desk?.queues,
    supervised_queues: user?.queues,
    language: language ?? ownLanguage,
    has_desk: Boolean(desk) || !user,
    public_name,
    phone,
    capacity,
    channels,
    more_of_desk: Boolean(public_name || capacity < 100 || channels.length),
  };
}

/** @param {Json} values @param {string} agent the one that had no user so far */
function toRequest(values, agent) {
  const { id, name, email, role, domains, disabled, queues, skills, channels, capacity } = values;
  const user = { id, name, email, role, domains, disabled, queues: values.supervised_queues };
  const desk = { name: values.public_name || name, queues, skills, channels, capacity };
  const { password, language, reset_sso, phone } = values;
  return {
    user: email ? user : null,
    desk: values.has_desk ? desk : null,
    agent,
    password,
    language,
    reset_sso,
    phone,
  };
}

/** @param {string} id */
const userActions = (id) => [
  button(t("reset_password"), () => resetPassword(id), { look: "quiet" }),
  button(t("end_sessions"), () => call("users/sign-out", { id }).then(() => toast(t("sessions_ended"))), {
    look: "quiet",
  }),
];

/** A new sign-in without a password is invited. @param {Api.ListedPerson} [person] */
export async function editPerson(person) {
  const [known, configs] = await Promise.all([
    person ? call("people/get", { id: person.id }) : NOBODY,
    call("entrances"),
  ]);
  const warnOfPhone = (/** @type {Json} */ { has_desk, phone }) => (has_desk ? phoneWarning(configs, phone) : "");
  const { first, last } = userFields(known);
  let id = "";
  const saved = await askWithSearch(person?.name ?? t("new_person"), {
    fields: [
      ...first,
      ...deskFields(known, warnOfPhone),
      ...last,
      field("reset_sso", { type: "checkbox", hint: t("reset_sso_hint"), when: () => known.sso }),
      field("disabled", { type: "checkbox", when: () => Boolean(known.user) }),
    ],
    values: toValues(known),
    more: known.user && userActions(known.user.id),
    async action(values) {
      ({ id } = await call("people/save", toRequest(values, known.user ? "" : (person?.agent ?? ""))));
    },
  });
  // Enter saves before the form's remark can be read.
  const warning = saved && saved.phone !== known.phone && warnOfPhone(saved);
  if (warning) toast(warning);
  if (saved?.email && !saved.password && !known.user) await invite([id]);
}
