// Conversations that an agent starts: with a contact, with a typed address, or in place of one on another channel.

import "../load-styles.js";
import { ask } from "../../lib/dialog.js";
import { field } from "../../lib/form.js";
import { t, word } from "../../lib/text.js";
import { nameOf } from "../../shell/labels.js";
import { call, desk, directory, navigate, url } from "../../shell/session.js";
import { pickContact } from "../contact/dialogs.js";

/** @typedef {Pick<Address, "kind" | "normal" | "typed">} Way an address that the customer has */
/** @typedef {{contact?: string, addresses: Way[], name?: string, continues?: Summary}} Recipient */

/** The server reads the address in full. @type {[Api.AddressKind, RegExp][]} */
const FORMS = [
  ["phone", /^(tel:)?[^\p{L}\d]*(\d[^\p{L}\d]*){7,}$/iu],
  ["email", /\S@\S+\.\S/],
];

/** @param {string} touchpoint */
const kindOf = (touchpoint) => directory.carriage[touchpoint].address_kind;

/** @param {string} query */
function typedAddress(query) {
  const typed = query.trim();
  const kind = FORMS.find(([, form]) => form.test(typed))?.[0];
  if (!kind || !directory.apps.some((touchpoint) => kindOf(touchpoint) === kind)) return [];
  return [
    { label: t("write_to", { address: typed }), detail: t("typed_address"), value: { kind, normal: typed, typed } },
  ];
}

/** @param {string} [known] a contact's id */
export async function startConversation(known) {
  if (known) return begin(await recipient(known));
  const picked = await pickContact(t("new_conversation"), "", typedAddress);
  if (!picked) return;
  await begin(
    "id" in picked
      ? { ...(await recipient(picked.id)), name: nameOf(picked) }
      : { addresses: [picked], name: picked.typed },
  );
}

/** @param {Summary} one */
export async function continueOnOtherChannel(one) {
  await begin({ ...(await recipient(one.root)), name: nameOf(one), continues: one });
}

/** @param {string} contact */
const recipient = async (contact) => ({ contact, addresses: (await call("contacts/get", { id: contact })).addresses });

/** The agent's touchpoints, those that can reach the recipient alone if there are any. @param {Recipient} recipient */
async function touchpointsFor({ contact, addresses, continues }) {
  const { queues } = await call("conversations/inbox");
  const isOwn = (/** @type {Resource} */ one) =>
    one.dedicated_agent === directory.agent || one.queues.some((id) => queues.includes(id));
  const own = directory.touchpoints.filter(
    (one) => directory.apps.includes(one.id) && one.id !== continues?.touchpoint && isOwn(one),
  );
  const reaching = own.filter(({ id }) =>
    addresses.some(({ kind, normal }) =>
      kind === "user" ? normal.startsWith(`${directory.carriage[id].channel}:`) : kind === kindOf(id),
    ),
  );
  // For a contact that none can reach, the server says which address is missing.
  return reaching.length || !contact || continues ? reaching : own;
}

/** @param {Recipient} recipient */
async function begin(recipient) {
  const { contact, addresses, name, continues } = recipient;
  const touchpoints = await touchpointsFor(recipient);
  if (!touchpoints.length) throw new Error(t(continues ? "no_other_channel" : "no_own_app"));
  const hasChannels = new Set(touchpoints.map(({ id }) => directory.carriage[id].channel)).size > 1 || continues;
  /** @param {Resource} one @returns {Choice} */
  const choice = ({ id, name }) => [
    id,
    hasChannels ? `${word("channel", directory.carriage[id].channel)}: ${name}` : name,
  ];
  /** @param {Api.AddressKind} kind */
  function addressField(kind) {
    const own = addresses.filter((one) => one.kind === kind);
    const when = (/** @type {Json} */ { touchpoint }) => kindOf(touchpoint) === kind && own.length > 0;
    return field("to", { name: kind, type: "select", choices: own.map(({ normal, typed }) => [normal, typed]), when });
  }
  let id = "";
  await ask(t(continues ? "other_channel" : "new_conversation"), {
    text: name && t("conversation_with", { name }),
    fields: [
      field("touchpoint", { type: "select", choices: touchpoints.map(choice) }),
      ...FORMS.map(([kind]) => addressField(kind)),
      field("subject"),
    ],
    values: { subject: continues?.subject },
    verb: t("start"),
    async action(values) {
      const { touchpoint, subject } = values;
      const request = { touchpoint, subject, contact, address: values[kindOf(touchpoint)], continues: continues?.id };
      ({ id } = await call("conversations/start", { ...request, epoch: desk.epoch }));
    },
  });
  if (id) navigate(url(`/desk/${id}`));
}
