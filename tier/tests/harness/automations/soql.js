// A parser of the part of SOQL that finds records: SELECT, WHERE, ORDER BY and LIMIT. It throws a SyntaxError.

const TOKEN = /\s*(?:'((?:[^'\\\n\r]|\\.)*)'|([\w.]+|!=|[(),=]))/y;
const ESCAPES = { n: "\n", r: "\r", t: "\t", b: "\b", f: "\f", '"': '"', "'": "'", "\\": "\\" };
const CONSTANTS = { true: true, false: false, null: null };

const unescaped = (text) =>
  text.replace(/\\(u[\da-f]{4}|.)/gi, (sequence, letter) => {
    const meaning =
      letter.length > 1 ? String.fromCharCode(Number(`0x${letter.slice(1)}`)) : ESCAPES[letter.toLowerCase()];
    if (meaning === undefined) throw new SyntaxError(`Invalid string literal: illegal character sequence ${sequence}`);
    return meaning;
  });

function tokensOf(source) {
  const tokens = [];
  for (TOKEN.lastIndex = 0; TOKEN.lastIndex < source.length; ) {
    const at = TOKEN.lastIndex;
    const match = TOKEN.exec(source);
    if (!match) throw new SyntaxError(`unexpected token: ${source.slice(at, at + 20)}`);
    tokens.push(match[2] ? { word: match[2] } : { text: unescaped(match[1]) });
  }
  return tokens;
}

/** `{ fields, object, where, order, limit }`. A condition is `{ all }`, `{ any }` or `{ field, values, isNegated }`. */
export function parseSoql(source) {
  const tokens = tokensOf(source.trim());
  const unexpected = () => new SyntaxError(`unexpected token: ${JSON.stringify(tokens[0] ?? "<EOF>")}`);
  const take = (word) => tokens[0]?.word?.toUpperCase() === word && Boolean(tokens.shift());
  function expect(word) {
    if (!take(word)) throw unexpected();
  }
  function name() {
    if (!/^[\w.]+$/.test(tokens[0]?.word ?? "")) throw unexpected();
    return tokens.shift().word;
  }
  function list(item, separator = ",") {
    const items = [item()];
    while (take(separator)) items.push(item());
    return items;
  }
  function closed(inside) {
    expect(")");
    return inside;
  }
  function value() {
    if (tokens[0]?.text !== undefined) return tokens.shift().text;
    const word = name().toLowerCase();
    if (word in CONSTANTS) return CONSTANTS[word];
    if (Number.isNaN(Number(word))) throw new SyntaxError(`Bind variables only allowed in Apex code: ${word}`);
    return Number(word);
  }
  function comparison() {
    if (take("(")) return closed(condition());
    const field = name();
    if (take("=")) return { field, values: [value()] };
    if (take("!=")) return { field, values: [value()], isNegated: true };
    expect("IN");
    expect("(");
    return { field, values: closed(list(value)) };
  }
  /** AND and OR do not mix without brackets. */
  function condition() {
    const first = comparison();
    if (take("AND")) return { all: [first, ...list(comparison, "AND")] };
    if (take("OR")) return { any: [first, ...list(comparison, "OR")] };
    return first;
  }
  function order() {
    expect("BY");
    return { field: name(), isDescending: !take("ASC") && take("DESC") };
  }
  function select() {
    expect("SELECT");
    const fields = list(() => (take("(") ? closed(select()) : name()));
    expect("FROM");
    return {
      fields,
      object: name(),
      where: take("WHERE") ? condition() : { all: [] },
      order: take("ORDER") ? order() : undefined,
      limit: take("LIMIT") ? value() : undefined,
    };
  }
  const query = select();
  if (tokens.length) throw unexpected();
  return query;
}
