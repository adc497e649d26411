// The scorecard and the quality reviews that `centralita try` starts with.

import assert from "node:assert/strict";
import { after, it } from "node:test";
import { example } from "../harness/example.js";
import { cleanUp } from "../harness/processes.js";

after(cleanUp);

it("the example's visitor has reviews to do and an appeal to decide", async () => {
  const { admin } = await example([], { customers: 1 });
  const { rows } = await admin.call("quality/reviews", { filter: { list: "all" } });
  assert.deepEqual(rows.map(({ state }) => state).sort(), ["acknowledged", "appealed", "submitted", "to_do", "to_do"]);
  assert.deepEqual(await admin.call("quality/counts"), { to_do: 2, to_acknowledge: 0, appeals: 1 });

  const { id } = rows.find(({ state }) => state === "appealed");
  const { texts, may } = await admin.call("quality/reviews/get", { id });
  const { messages } = await admin.call("quality/reviews/messages", { id });
  assert.equal(may.decide, true);
  assert.match(messages.find(({ number }) => number === texts.comments[0].message).text, /^I am sorry/);
});
