import assert from "node:assert/strict";
import { it } from "node:test";
import { splitFormats } from "../../pages/lib/messages/inline-formatting.js";
import { splitLinks } from "../../pages/lib/messages/links.js";

const SEED = Number(process.env.SEED ?? 1);
const ROUNDS = 3000;

const links = (text) =>
  splitLinks(text).flatMap((part) => (part.href?.startsWith("mailto:") === false ? [part.text] : []));

/** Choices from a seed. */
function draws(seed) {
  let state = seed >>> 0;
  function below(count) {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * count);
  }
  const one = (list) => list[below(list.length)];
  return { one, some: (most, make) => Array.from({ length: below(most + 1) }, make) };
}

it("a link ends at punctuation of any script, and keeps balanced brackets", () => {
  for (const marked of [
    "见‹https://b.example/帮助›，好吗",
    "«‹https://b.example/aide›», „‹https://b.example/hilfe›“",
    "هل رأيت ‹https://b.example/مساعدة›؟",
    "‹https://b.example/मदद›। ‹https://b.example/more›…",
    "(see ‹https://b.example/Nut_(tool)›).",
    "[‹https://b.example/?a[]=1&b[x]=2›]",
    "[text](‹https://b.example/x›)",
    "‹https://b.example/x›(and more)",
    "'‹https://b.example/x›',then ‹https://b.example/O'Neill›",
    "‹https://b.example/1›,‹https://c.example/2›;‹http://[::1]:8080/›",
    "‹https://b.example›,thanks ‹HTTPS://müller.example›!",
    "‹https://b.example/Bose–Einstein›—or ‹https://b.example/v=a_›👍",
    "‹https://b.example/?to=https://c.example/a,b#top›?",
    "‹https://b.example/safe›\u202egnp.exe",
    "https:// http://... https:///x http://b.example:99999 javascript:alert(1)",
  ]) {
    const parts = splitLinks(marked.replace(/[‹›]/g, ""));
    assert.equal(parts.map(({ text, href }) => (href ? `‹${text}›` : text)).join(""), marked);
  }
});

it("an address with www. and an e-mail address are links too", () => {
  for (const [text, ...targets] of [
    ["See www.b.example/a_(b), or (WWW.c.example).", "https://www.b.example/a_(b)", "https://WWW.c.example"],
    ["Write to zoë.o'neill+1@b.example.", "mailto:zoë.o'neill+1@b.example"],
    ["请写信给ana@b.example谢谢", "mailto:ana@b.example"],
    ["www.ana@b.example, www.b.example@c.example", "mailto:www.ana@b.example", "mailto:www.b.example@c.example"],
    ["ana@b.example?bcc=x", "mailto:ana@b.example"],
    ["https://www.b.example/?to=ana@c.example", "https://www.b.example/?to=ana@c.example"],
    ["awww.that.is nice, www.b, www., @ana, 2@3.50, ana@home"],
  ]) {
    const parts = splitLinks(text);
    assert.deepEqual(
      parts.flatMap(({ href }) => href ?? []),
      targets,
    );
    assert.equal(parts.map((part) => part.text).join(""), text);
  }
});

it("marks format whole words, and stay within words, sums, masks and addresses", () => {
  const shown = (text) =>
    splitFormats(text)
      .map(({ text, tag }) => (tag ? `<${tag}>${text}</>` : text))
      .join("");
  assert.equal(shown("*Big* ¿_qué tal_? (`a*b*c`)"), "<strong>Big</> ¿<em>qué tal</>? (<code>a*b*c</>)");
  assert.equal(shown("*see https://b.example/_a_/ now*"), "<strong>see https://b.example/_a_/ now</>");
  for (const plain of [
    "2*3*4",
    "2 * 3 * 4",
    "a_b_c",
    "__init__",
    "4111-****-****-1111",
    "*a\nb*",
    "_a_@b.example",
    "*a *",
  ])
    assert.equal(shown(plain), plain);
});

it("addresses are found whole, regardless of the sentence around them", () => {
  const { one, some } = draws(SEED);
  const hosts = ["b.example", "ñu.example:8443", "例え.example", "192.0.2.1"];
  const segments = ["a", "x_(y)", "a.b,c", "%20", "q?l[]=1&m=2", "𠮷野家", "f((g))", "#top", ""];
  const around = ["  ", "()", "[]", "{}", "<>", "«»", "“”", "''", '""', "「」", "（）", "¿?", " 。", " …", "**", "``"];
  for (let round = 0; round < ROUNDS; round++) {
    const address = () => `${one(["http", "https"])}://${one(hosts)}${some(3, () => `/${one(segments)}`).join("")}`;
    const addresses = some(3, address);
    const sentences = addresses.map((link) => [...one(around)].join(link) + one(["", ".", "!", "、谢谢"]));
    const text = sentences.join(one([" ", "\n", " and "]));
    assert.deepEqual(links(text), addresses, `SEED=${SEED}: ${text}`);
  }
});

it("any text stays whole, and its links are web addresses that stand on their own", () => {
  const { one, some } = draws(SEED);
  const pieces = [
    "http://",
    "https://b.example/",
    "javascript:",
    "\ud83d",
    ..."ab1/?#@:.,'()[]{}<>\" \n\\。»é😀\u202e\0",
  ];
  let found = 0;
  for (let round = 0; round < ROUNDS; round++) {
    const text = some(40, () => one(pieces)).join("");
    const about = `SEED=${SEED}: ${JSON.stringify(text)}`;
    const parts = splitLinks(text);
    assert.equal(parts.map((part) => part.text).join(""), text, about);
    for (const link of links(text)) {
      found++;
      assert.match(new URL(link).protocol, /^https?:$/, about);
      assert.doesNotMatch(link, /[\s<>"。»\p{C}]|[.,:?']$/u, about);
      assert.equal(link.split("(").length, link.split(")").length, about);
      assert.deepEqual(links(link), [link], about);
    }
  }
  assert.ok(found > ROUNDS / 10);
});
