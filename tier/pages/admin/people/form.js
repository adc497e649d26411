// The one form of a person: sign-in, role and desk.

import { listAddress, NEW, rememberList, showHeading, showMissing } from "../../components/item-page.js";
import { leaveForm } from "../../components/leave-guard.js";
import { formHeading, showForm } from "../../components/page-form.js";
import { compare } from "../../components/searchable-choices.js";
import { ask } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { field } from "../../lib/form.js";
import { LANGUAGE_CHOICES } from "../../lib/languages.js";
import { Problem } from "../../lib/net.js";
import { profilePictureField } from "../../lib/pictures/picker.js";
import { choices, t } from "../../lib/text.js";
import { attempt, button, toast } from "../../lib/ui.js";
import { confirmRemoval } from "../../references/deletion.js";
import { CHANNELS, named } from "../../shell/labels.js";
import { has, hasAny } from "../../shell/rights.js";
import { call, directory, navigate, url } from "../../shell/session.js";
import { mayArrangeTeams, teamField } from "../organisation/team-field.js";
import { phoneWarning } from "../touchpoints/phone-line.js";
import { showPerson } from "./details.js";
import { invite, ownLanguage, resetPassword } from "./invitations.js";
import { furtherRoleFields, mainRoleChoices, roleValues } from "./roles.js";

/** @type {Api.PersonDetails} */
const NOBODY = {
  user: null,
  desk: null,
  language: null,
  sso: false,
  phone: "",
  picture: "",
  has_second_factor: false,
  may_change: true,
};

export const queueChoices = () => named(directory.queues).sort(([, one], [, other]) => compare(one, other));

export const skillFields = () => [
  field("skill", { name: "name", required: true }),
  field("level", { type: "number", min: 1, max: 100, required: true }),
];

export const capacityField = () =>
  field("capacity", { type: "number", min: 1, max: 100, required: true, hint: t("capacity_hint") });

/** @param {Api.RoleList} roles @param {Api.PersonDetails} known */
function userFields(roles, { user, desk, picture }) {
  // An agent of another service may stay without a sign-in.
  const isOptional = !user && Boolean(desk);
  const signsIn = (/** @type {Json} */ { email }) => !isOptional || Boolean(email);
  const isAgentWithoutDesk = (/** @type {Json} */ { role, has_desk }) => role === "agent" && !has_desk;
  return {
    first: [
      field("name", { required: true }),
      field("email", { type: "email", required: !isOptional, hint: isOptional ? t("give_sign_in_hint") : "" }),
      field("role", { type: "select", choices: mainRoleChoices(), when: signsIn }),
      field("mail_language", { name: "language", type: "select", choices: LANGUAGE_CHOICES, when: signsIn }),
      teamField(user?.team, {
        when: (values) => signsIn(values) && directory.teams.length > 0 && mayArrangeTeams(roles),
      }),
      profilePictureField(picture, signsIn),
      formHeading("form_heading.desk", () => !hasDeskElsewhere({ user, desk })),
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
      formHeading("form_heading.access", signsIn),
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
      ...furtherRoleFields(roles, signsIn),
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
  return [
    field("sip.agent_phone", {
      name: "phone",
      hint: t("sip.agent_phone_hint"),
      remark: warnOfPhone,
      when: ({ has_desk, email }) => has_desk && (!known.desk || Boolean(email)),
    }),
    field("queues", { type: "several", choices: queueChoices(), when }),
    field("skills", { type: "rows", fields: skillFields(), when }),
    field("more_of_desk", { type: "checkbox", onlyUnfolds: true, when }),
    field("public_name", { hint: t("public_name_hint"), when: isUnfolded }),
    { ...capacityField(), when: isUnfolded },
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
    ...roleValues(user),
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
  const { password, language, reset_sso, phone, team } = values;
  return {
    user: email ? user : null,
    desk: values.has_desk ? desk : null,
    assignments: values.further_roles.map((/** @type {Json} */ row) => row.assignment),
    team,
    agent,
    password,
    language,
    reset_sso,
    phone,
  };
}

/**
 * The server stores only what differs from `original`, so a form that was open for long undoes no other change.
 * @param {Json} values @param {Api.PersonDetails} known @param {string} agent the one that had no user so far
 */
function toChanges(values, known, agent) {
  const request = toRequest(values, agent);
  if (known === NOBODY) return request;
  const { user, assignments, team, desk } = toRequest(toValues(known), agent);
  return {
    ...request,
    phone: request.phone === known.phone ? undefined : request.phone,
    language: request.language === known.language ? undefined : request.language,
    original: { user, assignments, team, desk },
  };
}

/** @param {Api.User} user */
async function resetSecondFactor({ id, name }) {
  const isDone = await ask(t("reset_second_factor"), {
    text: t("reset_second_factor_text", { name }),
    verb: t("reset_second_factor"),
    danger: true,
    action: () => call("people/reset-second-factor", { id }),
  });
  if (isDone) toast(t("second_factor_was_reset"));
}

/** The page of what a user still holds. @param {string} id */
export const holdingsAddress = (id) => url(`/admin/people/${id}/holdings`);

/** @param {Api.User} user @param {boolean} hasSecondFactor */
const userActions = (user, hasSecondFactor) => [
  Boolean(user.agent) &&
    button(t("own_absence"), async () => (await import("../../cases/preferences.js")).editAbsence(user), {
      look: "quiet",
    }),
  button(t("holdings"), () => navigate(holdingsAddress(user.id)), { look: "quiet" }),
  hasSecondFactor && button(t("reset_second_factor"), () => resetSecondFactor(user), { look: "quiet" }),
  button(t("reset_password"), () => resetPassword(user.id), { look: "quiet" }),
  button(t("end_sessions"), () => call("users/sign-out", { id: user.id }).then(() => toast(t("sessions_ended"))), {
    look: "quiet",
  }),
];

/** Without a right to read the phone lines, the form cannot warn of a number that they refuse. */
const touchpointConfigs = () =>
  hasAny("touchpoints.manage", "routing.manage", "settings.manage") ? call("entrances") : [];

/**
 * Goes to the form, or only shows the details to a user who may not change the person.
 * @param {Api.RoleList} roles @param {Api.ListedPerson} [person] nothing for a new one
 */
export async function openPerson(roles, person) {
  rememberList("people");
  const known = person ? await call("people/get", { id: person.id }) : NOBODY;
  if (person && !known.may_change) return showPerson(roles, person, known);
  navigate(url(`/admin/people/${person?.id ?? NEW}`));
}

/** @param {string} id */
async function findPerson(id) {
  try {
    return id === NEW ? NOBODY : await call("people/get", { id });
  } catch (error) {
    if (Problem.of(error).reason !== "UNKNOWN") throw error;
  }
}

/** A new sign-in without a password is invited. @param {HTMLElement} element @param {string} id that of the user, or else of the agent */
export async function personPage(element, id) {
  const [known, roles, configs] = await Promise.all([findPerson(id), call("roles"), touchpointConfigs()]);
  if (!known) return showMissing(element, "people");
  const back = listAddress("people");
  showHeading(element, known.user?.name ?? known.desk?.name ?? t("new_person"), back);
  if (!known.may_change || !has("people.manage")) return element.append(h("p", "notice", t("person_beyond_rights")));

  const warnOfPhone = (/** @type {Json} */ { has_desk, phone }) => (has_desk ? phoneWarning(configs, phone) : "");
  const { first, last } = userFields(roles, known);
  const agentWithoutUser = known.user || id === NEW ? "" : id;
  let savedId = "";
  /** @type {import("../../lib/dialog.js").Question} */
  const question = {
    fields: [
      ...first,
      ...deskFields(known, warnOfPhone),
      ...last,
      field("reset_sso", { type: "checkbox", hint: t("reset_sso_hint"), when: () => known.sso }),
      field("disabled", { type: "checkbox", when: () => Boolean(known.user) }),
    ],
    values: toValues(known),
    more: known.user && userActions(known.user, known.has_second_factor),
    async action(values) {
      const agent = known.user?.agent;
      if (known.desk && agent && !values.has_desk) await confirmRemoval([{ kind: "agent", id: agent }], [t("desk")]);
      savedId = (await call("people/save", toChanges(values, known, agentWithoutUser))).id;
    },
  };

  /** @param {Json} saved */
  const onSaved = async (saved) => {
    // Enter saves before the form's remark can be read.
    const warning = saved.phone !== known.phone && warnOfPhone(saved);
    toast(warning || t("saved"));
    // The person is saved by now, so a refused picture must not keep the form open.
    if (saved.email && saved.new_picture !== undefined)
      await attempt(() => call("people/picture", { id: savedId, content: saved.new_picture }));
    // The invitation comes first, so that the list shows it.
    if (saved.email && !saved.password && !known.user) await attempt(() => invite([savedId]));
    const hasLeft = saved.disabled && !known.user?.disabled;
    if (element.isConnected) leaveForm(hasLeft ? holdingsAddress(savedId) : back);
  };
  showForm(element, question, { onSaved, cancelAddress: back });
}
