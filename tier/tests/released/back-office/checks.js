// The tests of a recorded store's third workspace. They go on from each other.

import assert from "node:assert/strict";
import { it } from "node:test";
import { mappingsApplied, scimClient } from "../../harness/auth/scim.js";
import { post, signIn, user } from "../../harness/company.js";
import { until } from "../../harness/processes.js";
import { settles } from "../../harness/voice/company.js";
import { appOf, losses } from "../reading.js";
import { SPOKEN_WORDS } from "../tour/audio.js";
import { QUESTION } from "../tour/knowledge.js";
import { readBackOffice } from "./reading.js";

/** `store` is the result of `openStore` by the time that the tests run. */
export function checkRecordedBackOffice(store) {
  const known = () => store.known.backOffice;
  const shown = () => store.shown.backOffice;
  const admin = () => user({ web: store.web, cookie: store.known.cookie }, known().domain);
  const ana = () => user({ web: store.web, cookie: known().anasCookie }, known().domain);

  it("shows every case, article, review, schedule and call recording as the release did", async () => {
    const { cases, articles, reviews, planning, calls } = shown();
    const sets = [cases.all, articles.all, reviews.all, planning.schedule.rows, calls.recordings[0].waveform];
    assert.ok(
      sets.every((rows) => Object.keys(rows).length >= 2),
      "the recording is whole",
    );
    assert.deepEqual(losses(shown(), await readBackOffice(store.web, store.known)), []);
  });

  it("reopens a pending case when its customer answers, and gives a new case the next number", async () => {
    const { id, thread, api_key } = known().pending;
    const app = appOf(store.web, { api_key });
    await app("Send", { thread, id: "later", text: "It is the Touring" });
    await settles(async () => (await admin().call("cases/get", { id })).state, "open");

    const created_at = shown().cases.all[id].created_at;
    const messages = [{ sent_at: created_at, author: "customer", text: "Hello" }];
    const cases = ["old brakes", "new"].map((external_id) => ({
      ...{ external_id, state: "closed", customer_email: "carla@cycles.test", created_at, messages },
    }));
    const [repeated, added] = await admin().call("cases/import", { touchpoint: known().mailbox, cases });
    assert.equal(repeated.stored.id, known().cases.brakes);
    assert.ok(Object.values(shown().cases.all).every(({ number }) => number < added.stored.number));
  });

  it("finds a published article in the help centre, and publishes the one that was in review", async () => {
    const { articles } = await post(`${store.web}/help/shop/api/suggestions`, { question: QUESTION, language: "en" });
    assert.deepEqual(
      articles.map(({ id }) => id),
      [known().article.id],
    );
    await admin().call("knowledge/articles/publish", known().articleInReview);
    const found = async () => (await ana().call("knowledge/desk/search", { text: "waive a fee" }))[0]?.title;
    await settles(found, "Exceptions");
  });

  it("lets the agent appeal a submitted review, and scores it again on its old scorecard", async () => {
    const id = known().submittedReview;
    const { revision } = shown().reviews.all[id].review;
    const appealed = await ana().call("quality/reviews/appeal", { id, revision, reason: "I did greet her" });
    const answers = [1, 4, 1].map((points) => ({ points }));
    const decision = { id, revision: appealed.review.revision, answers, note: "You did" };
    const { review } = await admin().call("quality/reviews/decide", decision);
    assert.deepEqual([review.first_score, review.score], [75, 100]);
  });

  it("has encrypted the kinds and notes of leave", async () => {
    const inClear = "SELECT id FROM leave_request WHERE note <> '' OR kind = 'holiday' OR LENGTH(private) = 0";
    await until(async () => (await store.sql(inClear)).length === 0);
    assert.ok((await store.sql("SELECT id FROM leave_request")).length > 0);
  });

  it("approves the pending leave, which takes a shift out of the agent's old calendar link", async () => {
    const { week, calendar, pendingLeave } = known();
    const mondaysShift = new RegExp(`^DTSTART:${week.replaceAll("-", "")}T060000Z`, "m");
    const feed = async () => (await fetch(store.web + calendar)).text();
    assert.match(await feed(), mondaysShift);
    await admin().call("planning/leave/approve", pendingLeave);
    const changed = await feed();
    assert.match(changed, /^DTSTART:/m);
    assert.doesNotMatch(changed, mondaysShift);
  });

  it("finds a call by its transcript, and frees the space of its deleted recording", async () => {
    const conversation = known().recordedCall;
    const { rows } = await admin().call("conversations/history", { filter: { search: SPOKEN_WORDS } });
    assert.deepEqual(
      rows.map(({ id }) => id),
      [conversation],
    );
    assert.ok(shown().lists["recordings/settings"].used_bytes > 0);
    await admin().call("recordings/delete", { conversation, kind: "call" });
    await settles(async () => (await admin().call("recordings/settings")).used_bytes, 0);
  });

  it("applies the old group mapping to a new member, and asks for the old second factor", async () => {
    const scim = scimClient(store.web, known().apiKey);
    const newcomer = await scim.user("Noa");
    await scim.join(shown().provisioned.groups.Resources[0], newcomer);
    await mappingsApplied(admin());
    const { desk } = await admin().call("people/get", { id: newcomer.id });
    assert.deepEqual(desk.skills, [{ name: "german", level: 2 }]);

    const { code, ...withoutCode } = known().withSecondFactor;
    await assert.rejects(post(`${store.web}/sign-in/password`, withoutCode), { reason: "CODE_NEEDED" });
    await signIn(store.web, "password", { ...withoutCode, code });
  });
}

/** It needs the clock to have reached the time at which the pending jobs are due. */
export function checkBackOfficeJobs(store) {
  it("moves the conversation of a reassigned case, and ends that of a solved one", async () => {
    const { domain, awaitingJobs } = store.known.backOffice;
    const admin = user({ web: store.web, cookie: store.known.cookie }, domain);
    const live = async (id) => (await admin.call("live")).conversations.rows.find((row) => row.id === id);
    await settles(async () => (await live(awaitingJobs.reassigned)).queue_name, "Billing");
    await settles(() => live(awaitingJobs.solved), undefined);
  });
}
