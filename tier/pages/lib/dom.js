// Elements from code. Strings become text nodes; no function here reads markup.

/** @type {WeakMap<Node, Record<string, unknown>>} */
const properties = new WeakMap();

/** The attribute of a button whose action is under way. It outlasts a `patch`. */
export const BUSY = "data-busy";

/** Apple's keyboards use ⌘ where others use Ctrl. */
export const isApple = () => /Mac|iP/.test(navigator.platform);

/** The page's first data. @type {Json} */
export const pageData = JSON.parse(document.getElementById("data")?.textContent ?? "{}");

/** @param {Child} child @returns {Node[]} */
function nodes(child) {
  if (Array.isArray(child)) return child.flatMap(nodes);
  if (child instanceof Node) return [child];
  return child || child === 0 ? [new Text(String(child))] : [];
}

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {string | (Partial<GlobalEventHandlers> & Record<string, unknown>)} attributes a string is the class
 * @param {Child[]} children
 */
export function h(tag, attributes = {}, ...children) {
  const element = document.createElement(tag);
  element.append(...nodes(children));
  /** @type {Record<string, unknown>} */
  const own = {};
  for (const [name, value] of Object.entries(
    typeof attributes === "string" ? { class: attributes || null } : attributes,
  )) {
    if (value == null) continue;
    if (name.startsWith("on") || name === "value" || name === "key" || name === "keepsChildren") own[name] = value;
    else if (typeof value === "boolean" && !name.startsWith("aria-")) element.toggleAttribute(name, value);
    else element.setAttribute(name, String(value));
  }
  properties.set(element, own);
  Object.assign(element, own);
  return element;
}

/**
 * Makes an element's children like these. Existing nodes of the same tag and `key` are updated in place, so focus,
 * selection and scrolling stay. If the focused element goes, the nearest focusable ancestor takes over. One with
 * `keepsChildren` gets only its new attributes.
 * @param {Element} parent @param {Child[]} children
 */
export function patch(parent, ...children) {
  const focused = parent.contains(document.activeElement) ? document.activeElement : null;
  merge(parent, nodes(children));
  if (focused && focused !== document.activeElement)
    focus(focused.isConnected ? focused : parent.closest("[tabindex]"));
}

/** @param {Node} parent @param {Node[]} wanted */
function merge(parent, wanted) {
  const kind = (/** @type {Node} */ node) => `${node.nodeName} ${properties.get(node)?.key}`;
  const unused = [...parent.childNodes];
  const kept = wanted.map((node) => {
    const at = unused.findIndex((old) => kind(old) === kind(node));
    return at < 0 ? node : update(unused.splice(at, 1)[0], node);
  });
  for (const old of unused) old.remove();
  for (const [at, node] of kept.entries()) {
    if (parent.childNodes[at] !== node) parent.insertBefore(node, parent.childNodes[at] ?? null);
  }
}

/** @param {Node} old @param {Node} node */
function update(old, node) {
  if (old instanceof Element && node instanceof Element) {
    for (const { name } of [...old.attributes])
      if (!node.hasAttribute(name) && name !== BUSY) old.removeAttribute(name);
    for (const { name, value } of node.attributes) if (old.getAttribute(name) !== value) old.setAttribute(name, value);
    const own = properties.get(node) ?? {};
    // A custom element makes its own children.
    if (!old.localName.includes("-") && !own.keepsChildren) merge(old, [...node.childNodes]);
    for (const name of Object.keys({ ...properties.get(old), ...own })) {
      if (Reflect.get(old, name) !== own[name]) Reflect.set(old, name, own[name] ?? null);
    }
    properties.set(old, own);
  } else if (old.nodeValue !== node.nodeValue) {
    old.nodeValue = node.nodeValue;
  }
  return old;
}

/** @param {Element | null | undefined} element */
export function focus(element) {
  if (element instanceof HTMLElement) element.focus();
}

/**
 * Arrow keys move among a list's items, which are one tab stop.
 * @param {KeyboardEvent} event
 */
export function arrows(event) {
  const items = [.../** @type {Element} */ (event.currentTarget).querySelectorAll("[data-item]")];
  const at = items.indexOf(/** @type {Element} */ (event.target));
  const to = { ArrowDown: at + 1, ArrowUp: Math.max(at - 1, 0), ...(at < 0 ? {} : { Home: 0, End: items.length - 1 }) }[
    event.key
  ];
  if (to === undefined) return;
  event.preventDefault();
  focus(items[to]);
}

/**
 * A link for a web address, and text for anything else.
 * @param {string} address @param {Child} label
 */
export function webLink(address, label = address) {
  return /^https?:\/\//i.test(address)
    ? h("a", { href: address, target: "_blank", rel: "noopener noreferrer" }, label)
    : label;
}
