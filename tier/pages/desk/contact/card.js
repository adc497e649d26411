// The contact card, with the details and notes of a conversation.

import "../load-styles.js";
import { audioFacts } from "../../calls/audio-quality.js";
import { h, patch, webLink } from "../../lib/dom.js";
import { coalesce } from "../../lib/net.js";
import { fillContactLink } from "../../lib/placeholders.js";
import { dateTime, isolated, language, moment, span, t, word } from "../../lib/text.js";
import { attempt, button, facts, iconButton } from "../../lib/ui.js";
import { avatar, CHANNELS, channel, nameOf } from "../../shell/labels.js";
import { areaOf, has, readsContacts } from "../../shell/rights.js";
import { call, directory, unlessTemporary } from "../../shell/session.js";
import { usesEmailEditor } from "../email/reply-headers.js";
import { tagBadges } from "../lists/badges.js";
import { callBadge, callerBadges } from "../lists/call-badges.js";

const loadChanges = () => import("./dialogs.js");

/** @typedef {{summary: Summary, details: Details, notes: Message[], change?: number}} Context */
/** @typedef {typeof import("./dialogs.js")} Changes */

/** The contact's own link, or the domain's pattern if the contact has the addresses for it. @param {Card} card */
function ownSystem({ contact, addresses }) {
  const link = contact.link || fillContactLink(directory.domain.settings.contact_link, addresses);
  return link && webLink(link, t("open_in_system"));
}

/** @param {TextKey} title @param {Child[]} content */
const section = (title, content) => content.length > 0 && h("section", { key: title }, h("h3", {}, t(title)), content);

/** @param {string} label @param {Child} value @param {Child} [action] */
const entry = (label, value, action) =>
  h("div", "bar entry", h("div", "grow", h("small", {}, label), h("div", {}, value)), action);

/** A user's id at a provider starts with its channel. @param {string} address */
function shownAddress(address) {
  const [prefix, ...rest] = address.split(":");
  return rest.length && CHANNELS.includes(prefix) ? `${word("channel", prefix)} ${rest.at(-1)}` : address;
}

/** @param {string} code of ISO 3166 */
const countryName = (code) => /^[A-Z]{2}$/.test(code) && new Intl.DisplayNames(language, { type: "region" }).of(code);

/** @param {Message} note */
const noteHeading = ({ name, author, sent_at }) =>
  [name, author === "system" && t("author.rule"), moment(sent_at)].filter(Boolean).join(" · ");

/** @param {Context} context */
const conversationFacts = ({ summary, details }) =>
  facts([
    [t("subject"), details.subject],
    [
      t("call_number"),
      summary.number && h("div", "tags", h("bdi", { dir: "ltr" }, summary.number), callerBadges(summary)),
    ],
    [
      t("call_length"),
      summary.call?.answered_at &&
        summary.call.ended_at &&
        span(summary.call.ended_at - summary.call.answered_at, true),
    ],
    [t("touchpoint"), summary.touchpoint_name],
    [t("started"), moment(summary.started_at)],
    [t("ended"), summary.ended_at && `${moment(summary.ended_at)} · ${word("ending", summary.ending)}`],
    [t("agent"), summary.agent_name],
    [t("disposition"), summary.disposition],
    [t("tags"), summary.tags?.length > 0 && h("div", "tags", tagBadges(summary))],
    ...audioFacts(summary),
    [t("reply_to"), !summary.call && details.reply_to && shownAddress(details.reply_to)],
    ...Object.entries(details.properties ?? {}),
    [t("source_app"), details.source_app],
    [t("interaction"), details.interaction_id],
    [t("page"), webLink(details.page)],
    [t("visitor_browser"), details.browser],
    [t("visitor_country"), countryName(details.country)],
  ]);

/** A user who may not read contacts gets the name that the conversation has. @param {string} id @param {Context} [context] @returns {Promise<Card>} */
async function readCard(id, context) {
  if (readsContacts() || !context) return call("contacts/get", { id });
  const { name, unverified_name, visitor } = context.summary;
  return /** @type {Json} */ ({ contact: { id, name, unverified_name, visitor }, addresses: [] });
}

/** The card does without them if the request fails. @param {string} contact */
async function unsolvedCases(contact) {
  const page = await call("cases", { filter: { contact } }).catch(() => undefined);
  return page?.rows ?? [];
}

/**
 * @param {(conversation: string) => unknown} read @param {HTMLElement} [element]
 * @param {HTMLElement} [pastElement] a place outside the card for the previous conversations
 */
export function contactCard(
  read,
  element = h("section", { class: "contact", "aria-label": t("contact"), tabindex: 0 }),
  pastElement = undefined,
) {
  let id = "";
  let loadedFor = "";
  /** @type {Card | undefined} */
  let card;
  /** @type {Context | undefined} */
  let context;
  /** The contact's unsolved cases. @type {Api.CaseRow[]} */
  let unsolved = [];
  /** @type {typeof import("../../contacts/card-parts.js") | undefined} */
  let parts;
  let runStage = "";
  /** @type {(() => Child) | undefined} */
  let runSection;
  /** @type {ReturnType<typeof import("./automations.js").automationSections> | undefined} */
  let automations;

  const load = coalesce(async () => {
    const [fresh, cases] = await Promise.all([readCard(id, context), context ? unsolvedCases(id) : []]);
    unsolved = cases;
    const needsParts = otherCases().length > 0 || directory.has_companies || directory.fields.length > 0;
    if (needsParts) parts ??= await import("../../contacts/card-parts.js").catch(() => undefined);
    card = fresh;
    render();
  });

  const otherCases = () => unsolved.filter((one) => one.id !== context?.summary.case_id);

  const loadRun = coalesce(async () => {
    const flows = await import("../../flows/run-card.js");
    runSection = context && (await flows.loadRun(context.summary.id));
    render();
  });

  /** Only a domain with rules or a CRM fetches them. The card does without them if that fails. */
  async function loadAutomations() {
    if (automations || !(directory.has_rules || directory.crms.length)) return;
    const module = await import("./automations.js").catch(() => undefined);
    automations ??= context && module?.automationSections(context.summary.id);
    render();
  }

  /** @param {(changes: Changes) => Promise<unknown>} change */
  const changing = (change) => () => loadChanges().then(change).then(load);

  /** What a visitor types does not identify a contact until an agent confirms it. @param {Card} card @param {string} name @param {string} value */
  function suggestion({ contact, addresses, held }, name, value) {
    const isAddress = name === "email" || name === "phone";
    const isNew = isAddress
      ? !addresses.some(({ typed, normal }) => typed === value || normal === value.toLowerCase())
      : name === "name" && !contact.name;
    /** @param {Changes} changes */
    const confirm = ({ attach }) =>
      isAddress
        ? attach(contact, { kind: name, address: value, touchpoint: context?.summary.touchpoint ?? "" })
        : call("contacts/update", { ...contact, name: value, properties: held?.properties });
    return entry(
      name === "name" || name === "topic" ? t(name) : word("address", name),
      value,
      held?.may_change && isNew && button(t("confirm"), changing(confirm)),
    );
  }

  /** An address that the company gave, and that is unreadable or another contact's. @param {Card} card @param {Unattached} address */
  function unattached({ contact, held }, address) {
    const { kind, typed, normal, holder } = address;
    const cause = holder ? t("address_clash", { name: nameOf(holder) }) : !normal && word("unreadable", kind);
    const remedy = holder
      ? button(
          t("merge_the_two"),
          changing(({ merge }) => merge(contact, holder)),
        )
      : normal &&
        button(
          t("add"),
          changing(({ attach }) => attach(contact, { kind, address: normal })),
        );
    const remove = iconButton(
      "close",
      `${t("remove")} ${typed}`,
      changing(({ detach }) => detach(contact, address)),
    );
    return [
      entry(word("address", kind), typed, held?.may_change && remove),
      cause && h("small", "bad", cause),
      held?.may_change && remedy && h("div", "tags", remedy),
    ];
  }

  /** @param {Card} card */
  function blockNotice({ contact, block }) {
    if (!block) return null;
    const values = { name: isolated(block.by), time: block.until && dateTime(block.until) };
    const unblock = () => call("contacts/unblock", { id: contact.id }).then(load);
    return h(
      "p",
      "notice",
      t(block.until ? "blocked_by_until" : "blocked_by", values),
      has("contacts.manage") && button(t("unblock"), unblock),
    );
  }

  function render() {
    const known = card;
    if (!known) return;
    const { contact, addresses, held } = known;
    const mayChange = held?.may_change;
    const isPartial = mayChange === false && !areaOf("contacts.view").is_whole;
    const data = Object.entries(context?.details.data ?? {}).filter(([, value]) => value);
    const isFromNetwork = context?.summary.call && context.summary.call.direction !== "outbound";
    // An e-mail's sender is confirmed above its thread.
    const typed = usesEmailEditor(context?.summary.touchpoint) ? {} : context?.details.form;
    const dataTitle = usesEmailEditor(context?.summary.touchpoint) ? "mail_data" : "site_data";
    const former =
      held?.former.filter((one) => one.id !== context?.summary.id && one.case_id !== context?.summary.case_id) ?? [];
    const properties = parts?.labelledProperties(held?.properties ?? {}) ?? Object.entries(held?.properties ?? {});
    const past = section(
      isPartial ? "previous_in_queues" : "previous_conversations",
      former.map((one) =>
        h(
          "button",
          { class: "former", key: one.id, onclick: () => attempt(() => read(one.id)) },
          h("span", "clip", one.subject || one.preview || one.touchpoint_name),
          h("small", {}, [dateTime(one.started_at), one.disposition].filter(Boolean).join(" · ")),
          one.call && h("span", "tags", channel(one.channel), callBadge(one)),
        ),
      ),
    );
    if (pastElement) patch(pastElement, past);
    patch(
      element,
      h(
        "section",
        {},
        h(
          "div",
          "bar",
          avatar(contact),
          h("div", "grow", h("h2", {}, nameOf(contact)), ownSystem(known)),
          mayChange &&
            iconButton(
              "edit",
              t("edit_contact"),
              changing(({ edit }) => edit(known)),
            ),
        ),
        blockNotice(known),
        parts?.otherCasesNotice(contact, otherCases()),
        addresses.map((address) =>
          entry(
            word("address", address.kind),
            address.kind === "user" ? shownAddress(address.typed) : address.typed,
            mayChange &&
              iconButton(
                "close",
                `${t("remove")} ${address.typed}`,
                changing(({ detach }) => detach(contact, address)),
              ),
          ),
        ),
        known.unattached?.map((address) => unattached(known, address)),
        known.company && parts && entry(t("company"), parts.companyDetails(known.company)),
        properties.map(([name, value]) => entry(name, value)),
        isPartial && h("small", {}, t("contact_withheld")),
        mayChange && [
          h(
            "div",
            "tags",
            button(
              t("add_address"),
              changing(({ addAddress }) => addAddress(contact)),
            ),
            button(
              t("merge"),
              changing(({ merge }) => merge(contact)),
            ),
            parts &&
              directory.has_companies &&
              button(
                t(known.company ? "company_change" : "company_set"),
                changing(({ setCompany }) => setCompany(contact)),
              ),
          ),
        ],
      ),
      section(
        isFromNetwork ? "from_phone_network" : "typed_by_visitor",
        Object.entries(typed ?? {})
          .filter(([, value]) => value)
          .map(([name, value]) => suggestion(known, name, value)),
      ),
      context && automations?.(known, context),
      runSection?.(),
      context && section("conversation", [conversationFacts(context)]),
      data.length > 0 && section(isFromNetwork ? "pbx_data" : dataTitle, [facts(data)]),
      section(
        "notes",
        (context?.notes ?? []).map((note) => entry(noteHeading(note), note.text || note.file?.name || "████")),
      ),
      !pastElement && past,
      section(
        "merged_contacts",
        (held?.merged ?? []).map((one) =>
          entry(
            "",
            nameOf(one),
            one.may_split &&
              button(
                t("split"),
                changing(() => call("contacts/split", { id: one.id })),
              ),
          ),
        ),
      ),
    );
  }

  return {
    element,
    load,
    /** @param {string} contact @param {Context} [within] */
    show(contact, within) {
      [id, context] = [contact, within];
      const state = `${contact} ${within?.summary.owner} ${within?.summary.name} ${within?.summary.case_id}`;
      if (state !== loadedFor || !card) attempt(() => load().catch(unlessTemporary));
      loadedFor = state;
      const stage = within?.summary.has_run ? within.summary.stage : "";
      if (stage !== runStage || stage === "flow") attempt(() => loadRun().catch(unlessTemporary));
      runStage = stage;
      if (within) loadAutomations();
      render();
    },
  };
}
