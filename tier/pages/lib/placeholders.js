// The placeholders of reply templates and of the link to customer records. They are written as in flows and rules:
// `{contact.name}`, or `{contact.name|there}` with a default. The spellings of earlier releases still work.

/**
 * @typedef {object} Placeholder
 * @property {string} key the same for all spellings of one variable
 * @property {string} label the variable's name, for an agent who is asked for its value
 * @property {string} [fallback] the text after `|`
 */

const BRACES = /\{\{([^{}]+)\}\}|\{([^{}]+)\}/g;
const VARIABLE = /^(?:(contact|agent)\.name|(case\.number)|link\.(.+)|(?:vars|form|data)\.(.+))$/i;

/** Names match without regard to case. @param {string} name */
export const keyOf = (name) => name.trim().normalize().toLowerCase();

/** Reads what is between single braces. Anything but a variable is ordinary text. @param {string} content */
function readSingle(content) {
  const [name, ...rest] = content.split("|");
  const match = name.trim().match(VARIABLE);
  if (!match) return undefined;
  const [whole, person, caseNumber, touchpoint, field] = match;
  const fallback = rest.length ? rest.join("|").trim() : undefined;
  return { key: keyOf(person ?? caseNumber ?? field ?? `link ${touchpoint}`), label: field ?? whole, fallback };
}

/** Reads the earlier spelling, such as `{{contact}}`. @param {string} name */
const readDouble = (name) => ({ key: keyOf(name), label: name.trim() });

/**
 * Replaces each placeholder of a reply template. A value is never searched for further placeholders.
 * @param {string} template
 * @param {(placeholder: Placeholder, source: string) => string} replace
 * @param {(content: string) => string} toText removes any markup between the braces
 */
export function fillTemplate(template, replace, toText = (content) => content) {
  return template.replace(BRACES, (source, double, single) => {
    const placeholder = double ? readDouble(toText(double)) : readSingle(toText(single));
    return placeholder ? replace(placeholder, source) : source;
  });
}

/** @param {string} template @returns {Placeholder[]} */
export const placeholdersIn = (template) =>
  [...template.matchAll(BRACES)].flatMap(
    ([, double, single]) => (double ? readDouble(double) : readSingle(single)) ?? [],
  );

/**
 * The values that the agent is not asked for, by their keys. A channel's name stands for its first touchpoint.
 * @param {{agent: string, contact: string, "case.number"?: string}} names
 * @param {{name: string, channel?: string, link?: string | null}[]} touchpoints
 */
export function knownValues(names, touchpoints) {
  const values = new Map(Object.entries(names));
  const lastFirst = touchpoints.toReversed();
  for (const { channel, link } of lastFirst) {
    if (channel && link) values.set(channel, link).set(`link ${channel}`, link);
  }
  for (const { name, link } of lastFirst) {
    if (link) values.set(keyOf(`link ${name}`), link);
  }
  return values;
}

/**
 * Fills in `{contact.id}`, `{contact.email}` and `{contact.phone}`. The result is empty if the contact lacks a value.
 * @param {string} pattern @param {{kind: string, normal: string}[]} addresses
 */
export function fillContactLink(pattern, addresses) {
  const link = pattern.replace(/\{(?:contact\.)?(\w+)\}/g, (source, wanted) => {
    const address = addresses.find(({ kind }) => kind === wanted);
    return address ? encodeURIComponent(address.normal) : source;
  });
  return link.includes("{") ? "" : link;
}
