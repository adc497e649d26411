// The search with embeddings from a real llama.cpp server, for `./test bots`. EMBEDDING_MODEL names the model's file.

import assert from "node:assert/strict";
import { after, before, describe, it } from "node:test";
import { cleanUp, freeAddress, launch, until } from "../../harness/processes.js";
import { assertAtLeast, collection, files, measure, needsCollections } from "../../knowledge/search-command.js";

describe("the search with embeddings from llama.cpp", () => {
  let url;
  after(cleanUp);

  before(async () => {
    url = new URL(`http://${await freeAddress()}`);
    // The sizes of the context and of a batch are the defaults, as most users leave them.
    const options = `--embeddings --host 127.0.0.1 --port ${url.port} --offline --no-ui -t 1`.split(" ");
    const server = launch("llama-server", [...options, "-m", process.env.EMBEDDING_MODEL], {
      env: { OMP_NUM_THREADS: "1" },
    });
    await server.printed(/listening on/);
    await until(async () => (await fetch(new URL("/health", url))).ok);
  });

  it("finds an article by its meaning, beside one that is too long for the model", async () => {
    const articles = [
      { id: 1, text: "Delivery takes three days." },
      { id: 2, text: "Reset your password if your account is locked." },
      { id: 3, text: "1,2;".repeat(240) },
    ];
    const questions = [{ question: "I cannot log in", articles: [2] }];
    const figures = await measure(files({ articles, questions }), "--embeddings", url.origin);
    assert.deepEqual([figures.first, figures.shortened_texts], [1, 1]);
  });

  for (const [name, bounds] of [
    ["government", { first: 0.92, answered_at_80_refused: 0.69 }],
    ["xquad-es", { first: 0.93, answered_at_80_refused: 0.83 }],
  ]) {
    it(`finds the right articles of ${name}`, needsCollections, async (test) => {
      const figures = await measure(collection(name), "--embeddings", url.origin);
      test.diagnostic(JSON.stringify(figures));
      assertAtLeast(figures, bounds);
    });
  }
});
