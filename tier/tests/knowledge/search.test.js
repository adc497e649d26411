// `centralita knowledge test`, and the quality of the search on public collections.

import assert from "node:assert/strict";
import { after, describe, it } from "node:test";
import { cleanUp, succeed } from "../harness/processes.js";
import { startModelServer } from "./model-server.js";
import { assertAtLeast, collection, files, measure, needsCollections } from "./search-command.js";

const articles = [
  { id: "returns", title: "Returns", text: "You can return an item within 30 days." },
  { id: 2, title: "Passwords", text: "Choose a new password in the settings. ".repeat(10) },
  { id: "hours", text: "The shop is open from 9 to 18." },
];
const questions = [
  { question: "hi, how do I return it? thanks", articles: ["returns"] },
  { question: "I cannot log in", articles: ["2"] },
  { question: "Do you sell pizza?", articles: [] },
];

describe("knowledge test", () => {
  after(cleanUp);

  for (const [name, language, bounds] of [
    ["government", "en", { first: 0.82, answered_at_80_refused: 0.69 }],
    ["xquad-es", "es", { first: 0.93, answered_at_80_refused: 0.83 }],
  ]) {
    it(`finds the right articles of ${name}`, needsCollections, async () => {
      const figures = await measure(collection(name));
      assert.deepEqual(figures.languages, [language]);
      assertAtLeast(figures, bounds);
      assert.ok(figures.unanswerable_answered <= 0.2);
    });
  }

  it("counts answerable questions apart, also in a list that PowerShell has saved", async () => {
    const figures = await measure(files({ articles, questions }));
    assert.deepEqual(
      [figures.first, figures.among_three, figures.right, figures.unanswerable_refused],
      [0.5, 0.5, 0.5, 1],
    );
    const saved = Buffer.from(`\ufeff${JSON.stringify(articles, null, 2)}\r\n`, "utf16le");
    assert.deepEqual(await measure(files({ articles: saved, questions })), figures);
    assert.match(await succeed("knowledge", "test", ...files({ articles, questions })), /among_three +0\.500/);
  });

  it("names what is wrong with a file", async () => {
    for (const [change, stderr] of [
      [{ articles: [articles[0], { id: 3 }] }, /articles.jsonl: missing field `text` at line 2/],
      [{ articles: [...articles, articles[0]] }, /two articles have the id 'returns'/],
      [{ articles: articles.slice(1) }, /names the article 'returns', which does not exist/],
      [{ questions: "\n" }, /questions.jsonl: it is empty\nremedy: write one JSON object/],
    ]) {
      await assert.rejects(measure(files({ articles, questions, ...change })), { code: 2, stderr });
    }
  });

  it("ranks by embeddings, and shortens a text that the server refuses", async () => {
    const model = await startModelServer();
    const options = [...files({ articles, questions }), "--embeddings", model.address];
    const meaning = (text) => [/password|log in/, /return/, /open/, /./].map((topic) => Number(topic.test(text)));
    model.embed = (text) => (text.length > 300 ? { status: 400, body: {} } : meaning(text));
    const figures = await measure(options);
    assert.deepEqual([figures.first, figures.shortened_texts], [1, 1]);
    model.embed = () => ({ status: 401, body: {} });
    await assert.rejects(measure(options), { code: 2, stderr: /set CENTRALITA_EMBEDDINGS_KEY/ });
  });
});
