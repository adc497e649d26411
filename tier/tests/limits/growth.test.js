// Seeded inputs of the greatest size, at an instance with the chart's memory. benchmarks/growth.js times many more.

import assert from "node:assert/strict";
import { after, it } from "node:test";
import { company, setUp } from "../harness/company.js";
import { cleanUp } from "../harness/processes.js";
import { parsers, randomOf, serveWithin2Gib } from "./growing-inputs.js";

const SEEDS = 3;
const ANSWER_BYTES_MAX = 8 << 20;

after(cleanUp);

it("every parser answers within bounds, or names the cause of its refusal", async () => {
  const server = await serveWithin2Gib();
  const firm = await company(await setUp(server.web, await server.link()));
  for (const [name, send] of Object.entries(await parsers(server.web, firm)))
    for (let seed = 1; seed <= SEEDS; seed++) {
      const answer = await send(randomOf(seed)).catch((error) => {
        assert.ok(error.status < 500 && error.message, `${name}, seed ${seed}: ${error}`);
        return error.message;
      });
      assert.ok(JSON.stringify(answer).length < ANSWER_BYTES_MAX, `${name}, seed ${seed}`);
    }
});
