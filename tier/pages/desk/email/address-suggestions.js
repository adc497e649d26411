// Suggests addresses under To, Cc and Bcc: first those of the conversation, then those of contacts.

import { h, patch } from "../../lib/dom.js";
import { isEmail } from "../../lib/email-input.js";
import { t } from "../../lib/text.js";
import { call } from "../../shell/session.js";
import { bare, isOurs, splitAddresses } from "./reply-headers.js";

const SHOWN_MAX = 6;
const SEARCH_AFTER_MS = 150;
const SEARCH_CHARACTERS_MIN = 2;
const EDGE_PX = 8;
const LIST_ID = "address-suggestions";

/** @typedef {{address: string, detail: string}} Suggestion */

/** Without case and accents. @param {string} text */
const folded = (text) => text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();

/** The entry that is being typed: the last one, unless a separator follows it. @param {string} typed */
const lastEntry = (typed) => (/[,;]\s*$/.test(typed) ? "" : (splitAddresses(typed).at(-1) ?? ""));

/** @param {Message[]} mails @param {string} query @returns {Suggestion[]} */
function inConversation(mails, query) {
  const envelopes = mails.toReversed().flatMap(({ envelope }) => envelope ?? []);
  const senders = envelopes.map(({ from, from_name }) => [from, from_name]);
  const others = envelopes.flatMap(({ reply_to, to, cc }) => [...reply_to, ...to, ...cc].map((one) => [one, ""]));
  return [...senders, ...others]
    .filter(([address, name]) => address && !isOurs(address) && folded(`${name} ${address}`).includes(folded(query)))
    .map(([address, name]) => ({
      address: bare(address),
      detail: [name, t("in_conversation")].filter(Boolean).join(" · "),
    }));
}

/** If the search fails, the agent can still type the address. @param {string} query @returns {Promise<Suggestion[]>} */
async function ofContacts(query) {
  const found = await call("contacts/search", { query }).catch(() => []);
  return found.flatMap(({ contact, addresses }) =>
    addresses.filter(({ kind }) => kind === "email").map(({ normal }) => ({ address: normal, detail: contact.name })),
  );
}

/**
 * @param {import("../conversation/reader.js").Reader} reader
 * @param {() => import("./reply-headers.js").Heading} headers @param {() => void} onchange renders the lines again
 */
export function addressSuggestions(reader, headers, onchange) {
  /** @type {HTMLInputElement | undefined} */
  let input;
  /** @type {Suggestion[]} */
  let shown = [];
  /** The position of the suggestion that Enter takes, or -1. */
  let active = -1;
  let timer = 0;
  const element = h("div", {
    id: LIST_ID,
    class: "address-suggestions",
    role: "listbox",
    popover: "manual",
    "aria-label": t("suggested_addresses"),
    onmousedown: (event) => event.preventDefault(),
  });

  function render() {
    const options = shown.map(({ address, detail }, at) =>
      h(
        "div",
        { id: `${LIST_ID}-${at}`, role: "option", "aria-selected": at === active, onclick: () => choose(address) },
        address,
        h("small", { dir: "auto" }, detail),
      ),
    );
    patch(element, options);
    if (element.isConnected) element.togglePopover(shown.length > 0);
    if (input && shown.length) place(input.getBoundingClientRect());
    onchange();
  }

  /** Below the line, or above it where there is no room. @param {DOMRect} line */
  function place({ left, top, bottom }) {
    element.style.left = "0";
    const { offsetWidth, offsetHeight } = element;
    const fitsBelow = bottom + offsetHeight <= (visualViewport?.height ?? innerHeight);
    element.style.top = `${fitsBelow || top < offsetHeight ? bottom : top - offsetHeight}px`;
    element.style.left = `${Math.max(EDGE_PX, Math.min(left, innerWidth - offsetWidth - EDGE_PX))}px`;
  }

  /** @param {Suggestion[]} found @param {string} typed the whole line */
  function show(found, typed) {
    const { to, cc, bcc } = headers();
    const taken = [to, cc, bcc].flatMap(splitAddresses).map(bare);
    const isNew = (/** @type {Suggestion} */ { address }, /** @type {number} */ at) =>
      !taken.includes(address) && found.findIndex((one) => one.address === address) === at;
    shown = found.filter(isNew).slice(0, SHOWN_MAX);
    // Enter must not replace a complete address with a longer one.
    if (active < 0 && shown.length && !isEmail(bare(lastEntry(typed)))) active = 0;
    render();
  }

  function close() {
    clearTimeout(timer);
    [input, shown, active] = [undefined, [], -1];
    // A line also loses the focus while it is being removed, when the page must not be changed.
    queueMicrotask(render);
  }

  /** @param {string} address */
  function choose(address) {
    const line = input;
    if (!line) return;
    close();
    line.value = `${[...splitAddresses(line.value).slice(0, -1), address].join(", ")}, `;
    line.dispatchEvent(new Event("input"));
  }

  /** @param {KeyboardEvent} event */
  function onkeydown(event) {
    if (event.ctrlKey || event.metaKey) return close();
    if (!shown.length || event.isComposing || event.shiftKey || event.altKey) return;
    if (event.key === "ArrowDown") active = (active + 1) % shown.length;
    else if (event.key === "ArrowUp") active = (active > 0 ? active : shown.length) - 1;
    else if (event.key === "Escape") close();
    else if ((event.key === "Enter" || event.key === "Tab") && active >= 0) choose(shown[active].address);
    else return;
    event.preventDefault();
    render();
  }

  return {
    element,
    /** The attributes of a line's input. @param {string} name */
    attributesOf(name) {
      const isOpen = input?.name === name && shown.length > 0;
      return {
        role: "combobox",
        "aria-autocomplete": "list",
        "aria-controls": LIST_ID,
        "aria-expanded": isOpen,
        "aria-activedescendant": isOpen && active >= 0 ? `${LIST_ID}-${active}` : null,
        onkeydown,
        onblur: close,
      };
    },
    /** @param {HTMLInputElement} line one in which the agent has just typed */
    suggest(line) {
      const [typed, query] = [line.value, lastEntry(line.value)];
      if (!query || line.selectionStart !== typed.length) return close();
      clearTimeout(timer);
      [input, active] = [line, -1];
      const known = inConversation(reader.mails, query);
      show(known, typed);
      if (query.length < SEARCH_CHARACTERS_MIN) return;
      timer = setTimeout(async () => {
        const found = await ofContacts(query);
        if (input === line && line.value === typed) show([...known, ...found], typed);
      }, SEARCH_AFTER_MS);
    },
  };
}
