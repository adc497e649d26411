// Scorecards, the steps of a review, and calibrations, through the API.

import assert from "node:assert/strict";
import { before, describe, it } from "node:test";
import { company } from "../harness/company.js";
import { assignment } from "../harness/organisation.js";
import { until } from "../harness/processes.js";
import { answers, listed, QUESTIONS, reviewingCompany, step } from "../harness/reports/quality-reviews.js";
import { sharedAccount } from "../harness/shared-account.js";
import { runSql } from "../harness/store/sql.js";

const NOT_FOUND = { status: 404 };
const account = sharedAccount({ args: ["--web-limits", "user_calls=1000000"] });

describe("quality reviews", () => {
  let firm, admin, ana, ben, lena, sam;
  before(async () => {
    firm = await reviewingCompany(account);
    ({ admin, ana, ben, lena, sam } = firm);
  });

  const get = (person, id) => person.call("quality/reviews/get", { id });
  const saveScorecard = (scorecard) => admin.call("quality/scorecards/save", { scorecard });
  const transcript = async (person, id) => (await person.call("quality/reviews/messages", { id })).messages;

  async function submitted(...points) {
    const id = await firm.addReview(lena, await firm.served(ana));
    await step(lena, "submit", id, { answers: answers(...points) });
    return id;
  }

  it("a review goes from a draft to a new score after an appeal", async () => {
    const conversation = await firm.served(ana, { text: "My parcel is late" });
    const id = await firm.addReview(lena, conversation);
    const reply = (await transcript(lena, id)).find(({ text }) => text === "How can I help?");
    const comments = [{ message: reply.number, text: "Too short" }];
    const form = { notes: ["", "No date given"], summary: "Friendly", comments };
    const draft = await step(lena, "save", id, { ...form, answers: answers(1) });
    assert.deepEqual([draft.review.score, draft.answers], [null, answers(1, null, null)]);
    assert.deepEqual(await lena.call("quality/counts"), { to_do: 1, to_acknowledge: 0, appeals: 0 });

    // The draft is its reviewer's alone.
    for (const name of ["get", "messages"])
      await assert.rejects(ana.call(`quality/reviews/${name}`, { id }), NOT_FOUND);
    assert.deepEqual(await listed(ana, { list: "own" }), []);
    const seen = await get(admin, id);
    assert.deepEqual([seen.answers, seen.texts.summary, seen.may.edit], [answers(null, null, null), "", false]);

    await step(lena, "submit", id, { ...form, answers: answers(1, 2, 1) });
    const own = await get(ana, id);
    assert.deepEqual([own.review.score, own.review.is_passed, own.review.reviewer_name], [63, false, "Lena"]);
    assert.deepEqual(own.texts, { ...form, appeal: "", decision: "" });
    assert.deepEqual(own.may, { edit: false, respond: true, decide: false, delete: false });
    assert.ok((await transcript(ana, id)).some(({ text }) => text === "My parcel is late"));
    assert.equal((await ana.call("quality/counts")).to_acknowledge, 1);

    await assert.rejects(step(ana, "appeal", id, { reason: " " }), { code: "missing" });
    await step(ana, "appeal", id, { reason: "I gave the date" });
    assert.deepEqual(await lena.call("quality/counts"), { to_do: 0, to_acknowledge: 0, appeals: 1 });
    assert.equal((await sam.call("quality/counts")).appeals, 0);
    const decide = (...points) => step(lena, "decide", id, { answers: answers(...points), note: "You did" });
    await assert.rejects(decide(1, 2, 1), { code: "review_same_answers" });
    await decide(1, 4, 1);
    const { review, texts, ...decided } = await get(ana, id);
    assert.deepEqual(
      [review.state, review.score, review.first_score, review.is_passed, review.decided_by_name],
      ["rescored", 100, 63, true, "Lena"],
    );
    assert.deepEqual([decided.first_answers, decided.answers], [answers(1, 2, 1), answers(1, 4, 1)]);
    assert.deepEqual(texts, { ...form, appeal: "I gave the date", decision: "You did" });

    const entries = (await admin.call("audit")).rows.filter(({ subject }) => subject.includes(conversation.id));
    const done = entries.filter(({ action, outcome }) => action.startsWith("quality/") && outcome === "OK");
    assert.deepEqual(
      done.map(({ action }) => action.split("/").at(-1)),
      ["decide", "appeal", "submit", "add"],
    );
    assert.doesNotMatch(JSON.stringify(entries), /Friendly|I gave the date|You did/);
  });

  it("a score leaves out what does not apply, and a critical failure makes it 0", async () => {
    for (const [points, expected] of [
      [
        [0, 4, 1],
        [75, false, false],
      ],
      [
        [1, "n/a", 1],
        [100, true, false],
      ],
      [
        [1, 4, 0],
        [0, false, true],
      ],
    ]) {
      const { review } = await get(ana, await submitted(...points));
      assert.deepEqual([review.score, review.is_passed, review.has_critical_failure], expected, `${points}`);
    }
  });

  it("a form is refused unless it fits the scorecard, the conversation and the limits", async () => {
    const id = await firm.addReview(lena, await firm.served(ana));
    const complete = answers(1, 4, 1);
    for (const [form, refusal] of [
      [{ answers: answers(1, null, 1) }, { code: "review_incomplete", values: { number: "2" } }],
      [{ answers: answers(1, 5, 1) }, { code: "review_bad_answer", values: { number: "2" } }],
      [{ answers: answers("n/a", 4, 1) }, { code: "review_bad_answer", values: { number: "1" } }],
      [{ answers: answers(1, 4, 1, 1) }, { code: "too_many" }],
      [{ notes: ["x".repeat(2001)] }, { code: "too_long" }],
      [{ summary: "x".repeat(4001) }, { code: "too_long" }],
      [{ comments: Array(51).fill({ message: 1, text: "Hm" }) }, { code: "too_many" }],
      [{ comments: [{ message: 999, text: "Hm" }] }, NOT_FOUND],
    ])
      await assert.rejects(step(lena, "submit", id, { answers: complete, ...form }), refusal);
    assert.equal((await get(lena, id)).review.revision, 1);
  });

  it("each step is for one person and one state, and of two at once only one is taken", async () => {
    const id = await firm.addReview(lena, await firm.served(ana));
    const form = { id, revision: 1, answers: answers(1, 4, 1) };
    await assert.rejects(admin.call("quality/reviews/submit", form), { code: "review_not_yours" });
    const saves = ["One", "Two"].map((summary) => lena.call("quality/reviews/save", { ...form, summary }));
    const results = await Promise.allSettled(saves);
    assert.deepEqual(results.map(({ reason }) => reason?.code ?? "OK").sort(), ["OK", "review_changed"]);
    assert.equal((await get(lena, id)).texts.summary, results.find(({ value }) => value).value.texts.summary);

    await step(lena, "submit", id, { answers: form.answers });
    await assert.rejects(step(lena, "save", id), { code: "review_wrong_state" });
    await assert.rejects(step(lena, "decide", id, { note: "No" }), { code: "review_wrong_state" });
    await assert.rejects(step(admin, "acknowledge", id), { code: "review_not_yours" });
    await assert.rejects(ben.call("quality/reviews/acknowledge", { id, revision: 3 }), NOT_FOUND);
    assert.equal((await step(ana, "acknowledge", id)).review.state, "acknowledged");
    await assert.rejects(step(ana, "appeal", id, { reason: "Wait" }), { code: "review_wrong_state" });
  });

  it("a lead sees and reviews only her team's work, and no other workspace sees any", async () => {
    const ofBen = await firm.served(ben);
    await assert.rejects(firm.addReview(lena, ofBen), { code: "outside_queues" });
    await assert.rejects(firm.addReview(admin, ofBen, { reviewer: lena.id }), { code: "reviewer_lacks_right" });
    assert.deepEqual(await lena.call("quality/agents", { conversation: ofBen.id }), []);
    const id = await firm.addReview(sam, ofBen);
    await step(sam, "submit", id, { answers: answers(1, 1, 1) });
    const { revision } = (await step(ben, "appeal", id, { reason: "Unfair" })).review;
    const elsewhere = (await company(account)).admin;
    for (const stranger of [lena, elsewhere])
      for (const name of ["get", "messages", "decide", "delete"])
        await assert.rejects(stranger.call(`quality/reviews/${name}`, { id, revision, note: "No" }), NOT_FOUND, name);
    assert.deepEqual(await listed(lena, { team: firm.south }), []);
    assert.deepEqual(await listed(elsewhere), []);
    assert.deepEqual(await listed(sam), [id]);
    assert.deepEqual(await listed(admin, { team: firm.south, state: "appealed" }), [id]);
    assert.deepEqual(await listed(ana), []);
    assert.deepEqual(await lena.call("quality/teams"), [{ id: firm.north, name: "North" }]);

    // She sees this queue's reviews, and decides only North's appeals.
    const roles = [assignment("reviewer", "queues", firm.billing), assignment("team_lead", "teams", firm.north)];
    const bea = await firm.person("Bea", ...roles);
    const appeals = (person) => listed(person, { list: "appeals" });
    assert.deepEqual([await appeals(bea), await appeals(sam)], [[], [id]]);
    await assert.rejects(step(bea, "decide", id, { note: "No" }), { code: "outside_queues" });
    const { review } = await step(sam, "decide", id, { note: "It stands" });
    assert.deepEqual([review.state, review.score, review.first_score], ["upheld", 44, null]);
  });

  it("an agent with every right cannot review, decide or delete her own work", async () => {
    const id = await submitted(0, 0, 1);
    const [unreviewed, inDraft] = [await firm.served(ana), await firm.served(ana)];
    const draft = await firm.addReview(lena, inDraft);
    await firm.change(ana.id, { assignments: [assignment("administrator", "account")] });
    await assert.rejects(firm.addReview(ana, unreviewed), { code: "review_own_conversation" });
    await assert.rejects(firm.addReview(ana, unreviewed, { reviewer: lena.id }), { code: "review_not_yours" });
    await assert.rejects(get(ana, draft), NOT_FOUND);
    assert.deepEqual(await listed(ana, { conversation: inDraft.id }), []);
    await ana.call("quality/reviews/delete-unfinished", { reviewer: lena.id });
    assert.deepEqual(await listed(lena, { conversation: inDraft.id }), [draft]);
    await step(ana, "appeal", id, { reason: "Unfair" });
    await assert.rejects(step(ana, "decide", id, { note: "Agreed" }), { code: "review_own_appeal" });
    await assert.rejects(ana.call("quality/reviews/delete", { id }), { code: "review_not_yours" });
    assert.equal((await ana.call("quality/counts")).appeals, 0);
    await firm.change(ana.id, { assignments: [] });
  });

  it("work is reviewed once, after its end, and only a manager deletes a submitted review", async () => {
    const conversation = await firm.begin(ana);
    await assert.rejects(firm.addReview(lena, conversation), { code: "review_not_ended" });
    await firm.end(ana, conversation);
    await assert.rejects(firm.addReview(admin, conversation, { agent: ben.agent }), { code: "review_without_agent" });
    await assert.rejects(firm.addReview(lena, conversation, { reviewer: ben.id }), { code: "reviewer_lacks_right" });
    const first = await firm.addReview(lena, conversation);
    await assert.rejects(firm.addReview(admin, conversation), { code: "review_exists" });
    await lena.call("quality/reviews/delete", { id: first });

    const id = await firm.addReview(lena, conversation);
    await step(lena, "submit", id, { answers: answers(1, 4, 1) });
    await assert.rejects(lena.call("quality/reviews/delete", { id }), { code: "review_not_yours" });
    await admin.call("quality/reviews/delete", { id });
    await assert.rejects(get(ana, id), NOT_FOUND);
  });

  it("a reviewer's unfinished reviews are deleted at once, by the one who asked for them or by a manager", async () => {
    const vera = await firm.person("Vera", assignment("reviewer", "account"));
    const give = async (person) => firm.addReview(person, await firm.served(ana), { reviewer: vera.id });
    const [finished, , ofAdmin] = [await give(lena), await give(lena), await give(admin)];
    const ofOther = await firm.addReview(lena, await firm.served(ana));
    await step(vera, "submit", finished, { answers: answers(1, 4, 1) });
    await step(vera, "save", ofAdmin, { summary: "Unfinished" });
    for (const [person, left] of [
      [lena, [ofAdmin, finished]],
      [admin, [finished]],
    ]) {
      await person.call("quality/reviews/delete-unfinished", { reviewer: vera.id });
      assert.deepEqual(await listed(vera, { list: "assigned" }), left);
    }
    await get(lena, ofOther);
    assert.equal(runSql(account.server, `SELECT COUNT(*) FROM review_text WHERE review = '${ofAdmin}'`), "0");
  });

  it("a review that has outlived its conversation cannot be submitted", async () => {
    const id = await firm.addReview(lena, await firm.served(ana));
    runSql(account.server, `UPDATE review SET conversation = 'erased' WHERE id = '${id}'`);
    await assert.rejects(step(lena, "submit", id, { answers: answers(1, 4, 1) }), NOT_FOUND);
  });

  it("a review opens its conversation's transcript to an agent who has no history, once it is submitted", async () => {
    await admin.call("settings/save", { settings: { own_history: false } });
    const conversation = await firm.served(ana);
    const download = async () => (await ana.download("transcript", { conversation: conversation.id })).ok;
    const id = await firm.addReview(lena, conversation);
    assert.equal(await download(), false);
    await step(lena, "submit", id, { answers: answers(1, 4, 1) });
    assert.equal(await download(), true);
  });

  it("a scorecard gets a new version only once it is used, and a review keeps its own", async () => {
    const unused = await saveScorecard({ ...(await firm.addScorecard()), pass_mark: 50 });
    assert.equal(unused.version, 1);
    const id = await firm.addReview(lena, await firm.served(ana), { scorecard: unused.id });
    const renamed = await saveScorecard({ ...unused, name: "Chats" });
    assert.equal(renamed.version, 1);
    await assert.rejects(saveScorecard(unused), { code: "scorecard_changed" });
    const second = await saveScorecard({ ...renamed, pass_mark: 100, questions: QUESTIONS.slice(0, 1) });
    assert.equal(second.version, 2);
    const later = await firm.addReview(lena, await firm.served(ana), { scorecard: unused.id });
    assert.equal((await get(lena, later)).scorecard.questions.length, 1);

    await assert.rejects(admin.call("quality/scorecards/delete", second), { code: "scorecard_in_use" });
    await saveScorecard({ ...second, is_archived: true });
    await assert.rejects(firm.addReview(lena, await firm.served(ana), { scorecard: unused.id }), {
      code: "scorecard_archived",
    });
    const { review, scorecard } = await step(lena, "submit", id, { answers: answers(1, 2, 1) });
    assert.deepEqual([scorecard.version, scorecard.name, review.score, review.is_passed], [1, "Chats", 63, true]);
  });

  it("a scorecard has at most 200 versions", async () => {
    const { id } = await firm.addScorecard();
    runSql(account.server, `UPDATE scorecard SET version = 199 WHERE id = '${id}'`);
    runSql(account.server, `UPDATE scorecard_version SET version = 199 WHERE scorecard = '${id}'`);
    async function useAndChange(pass_mark) {
      await firm.addReview(lena, await firm.served(ana), { scorecard: id });
      const current = (await admin.call("quality/scorecards")).find((one) => one.id === id);
      return saveScorecard({ ...current, pass_mark });
    }
    assert.equal((await useAndChange(60)).version, 200);
    await assert.rejects(useAndChange(70), { code: "too_many" });
  });

  it("scorecards are checked and limited", async () => {
    const { admin: other } = await company(account);
    const save = (parts) =>
      other.call("quality/scorecards/save", { scorecard: { name: "First", questions: QUESTIONS, ...parts } });
    const withQuestion = (parts) => ({ questions: [{ ...QUESTIONS[0], ...parts }] });
    for (const [parts, code] of [
      [{ name: " " }, "missing"],
      [{ pass_mark: 101 }, "quality_out_of_range"],
      [{ questions: [] }, "scorecard_without_weight"],
      [{ questions: Array(51).fill(QUESTIONS[0]) }, "too_many"],
      [withQuestion({ text: "" }), "missing"],
      [withQuestion({ weight: 0 }), "scorecard_without_weight"],
      [withQuestion({ weight: -1 }), "quality_out_of_range"],
      [withQuestion({ points_max: 0 }), "quality_out_of_range"],
      [withQuestion({ points_max: 11 }), "quality_out_of_range"],
      [firm.scorecard, "unknown"],
    ])
      await assert.rejects(save(parts), { code }, JSON.stringify(parts));
    const first = await save();
    await assert.rejects(save({ name: "FIRST" }), { code: "scorecard_name_taken" });
    await Promise.all(Array.from({ length: 49 }, (_, number) => save({ name: `Form ${number}` })));
    await assert.rejects(save({ name: "One more" }), { code: "too_many" });
    await save({ ...first, is_archived: true });
    await other.call("quality/scorecards/delete", await save({ name: "One more" }));
    assert.equal((await other.call("quality/scorecards")).length, 50);
  });

  it("a calibration is blind until one's own answers are in, and never reaches the agent", async () => {
    const conversation = await firm.served(ana);
    const rita = await firm.person("Rita", assignment("reviewer", "account"));
    const create = (...reviewers) =>
      admin.call("quality/calibrations/create", {
        conversation: conversation.id,
        scorecard: firm.scorecard.id,
        reviewers: reviewers.map((one) => one.id),
      });
    await assert.rejects(create(lena, lena), { code: "calibration_needs_reviewers" });
    await assert.rejects(create(lena, ben), { code: "reviewer_lacks_right" });
    const { id } = await create(lena, sam, rita);
    const open = (person) => person.call("quality/calibrations/get", { id });
    const scores = async (person) => (await open(person)).entries.map((one) => `${one.reviewer_name} ${one.score}`);
    const [ofLena, ofSam, ofRita] = (await Promise.all([lena, sam, rita].map(open))).map((one) => one.own_review);

    await step(lena, "submit", ofLena, { answers: answers(1, 4, 1), summary: "Flawless" });
    await step(rita, "save", ofRita, { answers: answers(0, 0, 0), summary: "Unfinished" });
    for (const person of [sam, rita, admin]) {
      const hidden = await open(person);
      assert.deepEqual([hidden.is_revealed, hidden.questions, hidden.score_spread], [false, [], null]);
      assert.ok(hidden.entries.every((one) => one.score === null && !one.answers.length && !one.texts.summary));
      await assert.rejects(get(person, ofLena), NOT_FOUND);
      assert.deepEqual(await listed(person, { conversation: conversation.id }), []);
    }

    // Sam leads another team, and takes part all the same.
    assert.ok((await transcript(sam, ofSam)).length > 0);
    await step(sam, "submit", ofSam, { answers: answers(1, 1, 1) });
    const compared = await open(sam);
    assert.deepEqual(await scores(sam), ["Lena 100", "Rita null", "Sam 44"]);
    assert.deepEqual([compared.score_spread, compared.entries[0].texts.summary], [56, "Flawless"]);
    assert.deepEqual(compared.questions.slice(0, 2), [
      { lowest: 1, highest: 1, is_agreed: true },
      { lowest: 1, highest: 4, is_agreed: false },
    ]);
    assert.doesNotMatch(JSON.stringify(compared), /Unfinished/);

    await admin.call("quality/calibrations/close", { id });
    assert.deepEqual(await scores(admin), ["Lena 100", "Sam 44"]);
    await assert.rejects(get(rita, ofRita), NOT_FOUND);
    await assert.rejects(get(ana, ofLena), NOT_FOUND);
    assert.deepEqual(await listed(ana, { list: "own", conversation: conversation.id }), []);
    const [row] = (await lena.call("quality/calibrations")).rows;
    assert.deepEqual([row.id, row.agent_name, row.reviewers, row.submitted], [id, "Ana", 2, 2]);
    assert.deepEqual(
      (await (await firm.person("Uma", assignment("reviewer", "account"))).call("quality/calibrations")).rows,
      [],
    );

    // The work can still get its ordinary review.
    await firm.addReview(lena, conversation);
    await admin.call("quality/calibrations/delete", { id });
    await assert.rejects(get(lena, ofLena), NOT_FOUND);
  });

  it("a workspace has at most 100 open calibrations", async () => {
    const conversation = (await firm.served(ana)).id;
    const request = { conversation, scorecard: firm.scorecard.id, reviewers: [lena.id, sam.id] };
    const create = () => admin.call("quality/calibrations/create", request);
    const { id } = await create();
    const unchanged = "domain, conversation, agent, queue, scorecard, version, created_by, created_at";
    runSql(
      account.server,
      `WITH RECURSIVE copies (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM copies WHERE n < 99)
      INSERT INTO calibration (id, ${unchanged})
      SELECT 'copy' || n, ${unchanged} FROM calibration, copies WHERE id = '${id}'`,
    );
    await assert.rejects(create(), { code: "too_many" });
    await admin.call("quality/calibrations/close", { id });
    await create();
  });
});

describe("samples for quality reviews", () => {
  let firm, admin, ana, ben, lena, ofAna, ofBen, transferred;
  before(async () => {
    firm = await reviewingCompany(account);
    ({ admin, ana, ben, lena } = firm);
    await admin.call("settings/save", { settings: { tags: ["VIP"] } });
    ofAna = [await firm.served(ana, { disposition: "Spam" })];
    for (let count = 0; count < 5; count++) ofAna.push(await firm.served(ana));
    ofBen = [await firm.served(ben), await firm.served(ben)];
    await ben.app.call("Rate", { thread: ofBen[0].appThread, score: 2 });

    transferred = await firm.begin(ana);
    await ana.call("conversations/tag", { conversation: transferred.id, add: ["VIP"] });
    await admin.call("Supervisor/Transfer", { conversation: transferred.routing, target: { queue: firm.billing } });
    await until(() => ben.ownDesk.work.some(({ id }) => id === transferred.id));
    await firm.end(ben, transferred);
  });

  const preview = (person, ...request) => person.call("quality/samples/preview", firm.sample(...request));
  const conversations = ({ drawn }) => drawn.map(({ conversation }) => conversation).sort();
  const ids = (...all) => all.map(({ id }) => id).sort();

  it("the same seed draws the same sample, and other seeds draw others", async () => {
    const first = await preview(admin, { size: 3, seed: "" });
    assert.deepEqual([first.candidates, first.drawn.length, first.reviews], [10, 3, []]);
    assert.deepEqual(await preview(admin, { size: 3, seed: first.seed }), first);
    const others = await Promise.all([..."abcdefgh"].map((seed) => preview(admin, { size: 3, seed })));
    assert.ok(new Set(others.map((one) => conversations(one).join())).size > 1);
  });

  it("filters narrow it, and a transferred conversation counts for each of its agents", async () => {
    for (const [filter, expected] of [
      [{ team: firm.south }, ids(...ofBen, transferred)],
      [{ queue: firm.support }, ids(...ofAna, transferred)],
      [{ agent: ben.agent }, ids(...ofBen, transferred)],
      [{ tag: "VIP" }, ids(transferred, transferred)],
      [{ disposition: "Spam" }, ids(ofAna[0])],
      [{ rating_max: 2 }, ids(ofBen[0])],
      [{ rating_min: 3 }, []],
      [{ channel: "email" }, []],
      [{ from: 0, until: 1000 }, []],
    ])
      assert.deepEqual(conversations(await preview(admin, {}, filter)), expected, JSON.stringify(filter));
    const perAgent = await preview(admin, { size: 2, is_per_agent: true });
    assert.deepEqual(
      perAgent.drawn.map(({ agent }) => agent).sort(),
      [ana, ana, ben, ben].map(({ agent }) => agent).sort(),
    );
    const agents = await admin.call("quality/agents", { conversation: transferred.id });
    assert.deepEqual(
      agents.map(({ name }) => name),
      ["Ben", "Ana"],
    );
  });

  it("it stays within the teams of the one who draws and of the reviewer, and leaves out the reviewer's own conversations", async () => {
    assert.deepEqual(conversations(await preview(lena)), ids(...ofAna, transferred));
    assert.deepEqual(conversations(await preview(lena, {}, { team: firm.south })), []);
    assert.deepEqual(conversations(await preview(lena, { reviewer: firm.sam.id })), []);
    await firm.change(ben.id, { assignments: [assignment("reviewer", "account")] });
    assert.deepEqual(conversations(await preview(admin, { reviewer: ben.id })), ids(...ofAna));
    const reviewers = await lena.call("quality/reviewers");
    assert.deepEqual(
      reviewers.map(({ name }) => name).filter((name) => ["Ana", "Ben", "Lena"].includes(name)),
      ["Ben", "Lena"],
    );
  });

  it("its size and period are limited", async () => {
    for (const size of [0, 501]) await assert.rejects(preview(admin, { size }), { code: "quality_out_of_range" });
    for (const filter of [{ from: 0 }, { until: 0 }])
      await assert.rejects(preview(admin, {}, filter), { code: "sample_period" });
    await preview(
      admin,
      {},
      { from: Date.parse("2026-10-01T00:00+02:00"), until: Date.parse("2027-01-01T00:00+01:00") },
    );
  });

  it("a draw creates the reviews of its preview, and no work is drawn twice", async () => {
    const request = { size: 4, reviewer: lena.id };
    const expected = await preview(admin, request);
    const first = await admin.call("quality/samples/draw", firm.sample(request));
    assert.deepEqual(first.drawn, expected.drawn);
    assert.deepEqual((await listed(lena, { list: "assigned", state: "to_do" })).sort(), first.reviews.toSorted());
    const rest = await Promise.all([1, 2].map(() => admin.call("quality/samples/draw", firm.sample(request))));
    assert.deepEqual([first, ...rest].flatMap(conversations).sort(), ids(...ofAna, transferred));

    // Lena may finish what she was given, although Ana has left her team.
    await firm.move([ana], firm.south);
    const [id] = first.reviews;
    assert.equal((await step(lena, "submit", id, { answers: answers(1, 4, 1) })).review.seed, "march");
    await assert.rejects(lena.call("quality/reviews/get", { id }), NOT_FOUND);
    assert.equal((await listed(lena, { list: "assigned" })).length, 6);
  });

  it("lists come in pages, and a workspace has at most 20,000 reviews to do", async () => {
    const unchanged = `domain, agent, queue, channel, touchpoint, ended_at, scorecard, version, reviewer, calibration, seed,
      state, revision, answers, is_passed, has_critical_failure, first_answers, created_by, created_at, decided_by`;
    const waiting = await listed(admin, { state: "to_do" });
    runSql(
      account.server,
      `WITH RECURSIVE copies (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM copies WHERE n < ${19_999 - waiting.length})
      INSERT INTO review (id, conversation, ${unchanged})
      SELECT 'copy' || n, 'copy' || n, ${unchanged} FROM review, copies WHERE id = '${waiting[0]}'`,
    );
    const first = await admin.call("quality/reviews");
    const second = await listed(admin, { before: first.next });
    assert.equal(new Set([...first.rows.map(({ id }) => id), ...second]).size, 200);
    assert.equal((await lena.call("quality/counts")).to_do, 1000);

    await assert.rejects(admin.call("quality/samples/draw", firm.sample({ size: 2 })), { code: "too_many" });
    await firm.addReview(admin, ofBen[0]);
    await assert.rejects(firm.addReview(admin, ofBen[1]), { code: "too_many" });
  });
});
