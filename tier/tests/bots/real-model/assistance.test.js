// The help at the desk, and a bot that writes from articles, with a real llama.cpp server. Its small model proves the
// formats and the checks, but no quality.

import assert from "node:assert/strict";
import { before, describe, it } from "node:test";
import { newBot } from "../../harness/bots/bots.js";
import { company } from "../../harness/company.js";
import { LOOPBACK } from "../../harness/messaging/mock-provider.js";
import { sharedAccount } from "../../harness/shared-account.js";
import { assistedAgent, QUESTION, REFUNDS } from "../../knowledge/desk.js";
import { publish } from "../../knowledge/library.js";
import { useModel } from "../../knowledge/model-server.js";
import { startLlama } from "./llama-server.js";

const WORDS = /\p{L}+ \p{L}+/u;

describe("assistance from llama.cpp", () => {
  const account = sharedAccount({ args: LOOPBACK });
  let firm, chat, arrive;

  before(async () => {
    firm = await company(account);
    await publish(firm.admin, REFUNDS);
    await useModel(firm.admin, { address: await startLlama("--temp", "0") }, { time_limit_s: 120 });
    arrive = await assistedAgent(firm);
    chat = await arrive();
  });

  async function ask(test, endpoint, request, conversation = chat) {
    const answer = await conversation.ask(endpoint, request);
    test.diagnostic(JSON.stringify(answer));
    assert.match(answer.text, WORDS);
    return answer;
  }

  it("drafts a reply, which is supported or marked", async (test) => {
    const { text, sources, rejection } = await ask(test, "draft");
    assert.equal(sources[0].title, REFUNDS.title);
    assert.ok(rejection || text.includes("5 days"));
  });

  it("changes the tone, and keeps the number or warns", async (test) => {
    const { text, missing } = await ask(test, "change-tone", { text: "You get your money in 5 days.", tone: "formal" });
    assert.notEqual(/\b5\b/.test(text), missing.includes("5"));
  });

  it("translates both ways, and stores the customer's message", async (test) => {
    await ask(test, "translate-reply", { text: "Thank you for your order.", language: "es" });
    // This model would answer a question instead of translating it.
    const spanish = await arrive("Gracias por su ayuda.");
    const translation = await ask(test, "translate-message", { language: "en" }, spanish);
    assert.match(translation.text, /thank/i);
    assert.deepEqual(await spanish.ask("translations"), [translation]);
  });

  // This model is too small to write a disposition as well.
  it("summarises for a transfer", async (test) => {
    await chat.say("A refund takes 5 days.");
    assert.match((await ask(test, "summarise")).text, /refund/i);
  });

  it("writes for a bot, which still says what the article says", async (test) => {
    const bot = await newBot(firm, { articles: "write" });
    const { reply, articles } = await bot.ask(QUESTION);
    test.diagnostic(JSON.stringify(articles.writing));
    assert.match(articles.writing.outcome, /^(accepted|rejected)$/);
    assert.match(JSON.stringify(reply), /5 days/);
  });
});
