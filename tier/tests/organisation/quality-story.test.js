// Quality reviews in the browser: from a scorecard and a sample to a decided appeal, and a calibration.

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { resultOf } from "../../pages/quality/scoring.js";
import { assertAccessible, button, fill, idle, needsBrowser, press, see, submit } from "../harness/browser/chromium.js";
import { eventuallyEqual } from "../harness/browser/eventually.js";
import { goTo, redraw } from "../harness/browser/navigation.js";
import { assertKeepsTyping, saveForm } from "../harness/browser/page-form.js";
import { company } from "../harness/company.js";
import { assignment, withOrganisation } from "../harness/organisation.js";
import { until } from "../harness/processes.js";
import { answers, listed, step } from "../harness/reports/quality-reviews.js";
import { sharedAccount } from "../harness/shared-account.js";

const account = sharedAccount();

const link = (scope, name) => scope.getByRole("link", { name });
const menuItem = (page) => link(page.getByRole("navigation", { name: "Screens" }), /^(Quality|Workforce)/);
const score = (page) => page.locator(".review-score");
const question = (page, name) => page.getByRole("group", { name });
const message = (page, text) => page.locator(".message", { hasText: text });

/** The agent answers one customer, whose conversation then ends. */
async function serve(firm, agent, queue, customer) {
  const desk = await agent.desk();
  const app = await firm.app({}, { to_queue: { ...firm.offered.to_queue, queues: [queue] } });
  await app.begin(customer, "Where is my order?");
  const { id, routing } = await until(() => desk.work[0]);
  await desk.say(id, "It left today.");
  await firm.admin.call("Supervisor/ForceClose", { conversation: routing, reason: "Done" });
  await firm.settle();
  return id;
}

/** Ana is in Lena's team, and has served Carla. */
async function companyWithTeam() {
  const firm = withOrganisation(account, await company(account));
  const [ana, lena] = [await firm.agent("Ana", [firm.billing]), await firm.agent("Lena", [])];
  await firm.team("North", [ana], [lena]);
  return { firm, ana, lena, conversation: await serve(firm, ana, firm.billing, "Carla") };
}

describe("quality reviews", needsBrowser, () => {
  it("go from a scorecard and a sample to an appeal and its decision", async () => {
    const { firm, ana, lena, conversation } = await companyWithTeam();
    const rita = await firm.person("Rita", assignment("reviewer", "domains", firm.domain));

    // The screen appears with the first scorecard.
    const admin = await firm.admin.page("/admin/scorecards");
    await press(admin, "New scorecard");
    await idle(admin);
    assert.equal(await menuItem(admin).count(), 0);
    await fill(admin, { Name: "Chats" });
    await press(admin, "Add example questions");
    await see(admin, "40% of the score");
    await assertAccessible(admin);
    await press(admin, "Save");
    await link(admin.getByRole("table"), "Chats").waitFor();
    await menuItem(admin).waitFor();

    // A review that is deleted can be drawn again.
    const [{ id: scorecard }] = await firm.admin.call("quality/scorecards");
    const { id: unwanted } = await rita.call("quality/reviews/add", { conversation, scorecard });
    const reviewer = await rita.page(`/quality/to-do/${unwanted}`);
    await press(reviewer, "Delete the review");
    await submit(reviewer, { "Also delete the other reviews that you asked Rita to do": true }, "Delete");
    await see(reviewer, "You have no reviews to do");
    await press(reviewer, "Draw a sample");
    await see(reviewer, "1 matching conversation has not been reviewed");
    await assertAccessible(reviewer);
    await assertKeepsTyping(reviewer.getByLabel("Seed", { exact: true }), "march");
    await saveForm(reviewer);
    await link(reviewer, "To do 1").click();
    await link(reviewer.getByRole("table"), "Ana").click();

    // The keyboard answers the questions in turn, and the score follows.
    await see(score(reviewer), "0 of 5 answered");
    await reviewer.keyboard.type("131");
    await see(score(reviewer), "62%");
    await reviewer.keyboard.type("-0");
    await see(score(reviewer), "Critical failure");
    await reviewer.keyboard.type("1");
    await see(score(reviewer), "Not passed");
    for (const key of ["Alt+m", "Tab", "ArrowDown", "Enter"]) await reviewer.keyboard.press(key);
    await reviewer.keyboard.type("Give the <b>tracking</b> number.");

    // A save whose answer is lost does not block the next.
    await see(reviewer, "Draft saved");
    const loseAnswer = (route) => route.fetch().then(() => route.abort());
    await reviewer.route("**/quality/reviews/save*", loseAnswer, { times: 1 });
    await fill(reviewer, { Summary: "Friendly, " });
    await see(reviewer, "not saved");
    await fill(reviewer, { Summary: "Friendly, but incomplete." });
    await see(reviewer, "Draft saved");

    // The server has the draft, and the agent does not see it.
    await redraw(reviewer);
    await see(score(reviewer), "62%");
    assert.deepEqual((await ana.call("quality/reviews", { filter: { list: "own" } })).rows, []);
    await assertAccessible(reviewer);
    await reviewer.keyboard.press("Alt+s");
    await see(reviewer, "The review of Ana was submitted with 62%");
    await see(reviewer, "You have no reviews to do");

    const later = await serve(firm, ana, firm.billing, "Diego");
    const agent = await ana.page("/history");
    await menuItem(agent).filter({ hasText: "1" }).click();
    await link(agent.getByRole("row", { name: "Waiting for you" })).click();
    await see(message(agent, "It left today."), "Give the <b>tracking</b> number.");
    await see(agent, "Friendly, but incomplete.");
    await assertAccessible(agent);
    await press(agent, "Appeal");
    await submit(agent, { "Which answers do you disagree with, and why?": "There was no number yet." }, "Appeal");
    await see(agent, "Appealed by Ana");
    await menuItem(agent).locator(".count").waitFor({ state: "detached" });

    // The lead's screen opens at the list in which something waits.
    const lead = await lena.page("/quality");
    await lead.getByRole("table", { name: "Appeals" }).waitFor();
    await assertAccessible(lead);
    await link(lead.getByRole("table"), "Ana").click();
    await see(lead, "There was no number yet.");
    await press(lead, "Change the score");
    await question(lead, "Was the answer correct and complete?").getByRole("radio", { name: "3" }).check();
    await press(lead, "Save the new score");
    await submit(lead, { "Explanation for the agent": "You are right." }, "Confirm");

    await redraw(agent);
    await see(agent, "Lena changed the score from 62% to 100%");
    await see(agent, "You are right.");
    await see(agent, "Before the appeal: 1 of 3");
    await idle(agent);
    assert.equal(await button(agent, "Appeal").count(), 0);

    // She agrees with the review of her next conversation.
    const next = await rita.call("quality/reviews/add", { conversation: later, scorecard });
    await step(rita, "submit", next.id, { answers: answers(1, 3, 1, 1, 1) });
    await menuItem(agent).click();
    await link(agent.getByRole("row", { name: "Waiting for you" })).click();
    await press(agent, "Acknowledge");
    await see(agent, "Acknowledged by Ana");
  });

  it("start from History, where a calibration hides the answers until one's own are submitted", async () => {
    const { firm, ana, conversation } = await companyWithTeam();
    const rita = await firm.person("Rita", assignment("reviewer", "domains", firm.domain));
    const questions = ["Polite?", "Correct?"].map((text) => ({ text, weight: 1, points_max: 1 }));
    await firm.admin.call("quality/scorecards/save", { scorecard: { name: "Short", pass_mark: 80, questions } });

    const admin = await firm.admin.page(`/history/${conversation}`);
    await press(admin, "Calibrate");
    await submit(admin, { Admin: true, Rita: true }, "Create");
    await see(admin, "0 of 2 submitted");
    const [id] = await listed(rita, { list: "assigned" });
    await step(rita, "submit", id, { answers: answers(1, 0), notes: ["", "No date was given."] });

    await redraw(admin);
    await see(admin, "1 of 2 submitted");
    await see(admin, "Not submitted yet:");
    await idle(admin);
    assert.equal(await admin.getByText("No date was given.").count(), 0);
    await press(admin, "Score the conversation");
    await see(score(admin), "0 of 2 answered");
    await admin.keyboard.type("11");
    await press(admin, "Submit");
    await see(admin.getByRole("row", { name: "Score" }), "50 points");
    await see(admin.getByRole("row", { name: "Polite?" }), "Agreed");
    await see(admin.getByRole("row", { name: "Correct? Different" }), "No date was given.");
    await assertAccessible(admin);

    await goTo(admin, `/history/${conversation}`);
    await press(admin, "Review");
    await submit(admin, {}, "Create");
    await see(score(admin), "0 of 2 answered");
    await admin.keyboard.type("11");
    await press(admin, "Submit");
    await see(admin, "Reviewed by Admin");

    // The agent has this review, and none of the calibration's.
    assert.equal((await listed(ana, { list: "own" })).length, 1);
  });
});

it("the running score rounds a half up, as the server does", () => {
  const questions = [1, 7].map((weight) => ({ weight, points_max: 1 }));
  const result = resultOf({ questions, pass_mark: 13 }, [{ points: 1 }, { points: 0 }]);
  assert.deepEqual(result, { score: 13, is_passed: true, has_critical_failure: false });
});

describe("a team lead's History", needsBrowser, () => {
  it("offers only her own agents, and tags only on their conversations", async () => {
    const { firm, lena } = await companyWithTeam();
    const sales = (await firm.admin.call("Admin/CreateQueue", { settings: { name: "Sales" } })).id;
    await serve(firm, await firm.agent("Ben", [sales]), sales, "Diego");
    await firm.admin.call("settings/save", { settings: { tags: ["refund"] } });

    const page = await lena.page("/history");
    await button(page.getByRole("row", { name: "Carla" }), "Edit tags").waitFor();
    await press(page, "By agent");
    const agents = page.getByRole("dialog").locator(".picks button");
    await eventuallyEqual(() => agents.allTextContents(), ["Ana"]);
    await agents.click();
    await page.waitForURL(/agent=/);
    await redraw(page);
    await press(page.locator(".history-filters"), "Ana");
    await button(page, "By agent").waitFor();

    // A further role lets her read the whole workspace, and change nothing more.
    const change = { people: [lena.id], assignment: assignment("read_only", "domains", firm.domain) };
    await firm.admin.call("people/add-role", change);
    await page.getByRole("row", { name: "Diego" }).waitFor();
    await button(page.getByRole("row", { name: "Carla" }), "Edit tags").waitFor();
    await idle(page);
    assert.equal(await button(page.getByRole("row", { name: "Diego" }), "Edit tags").count(), 0);
  });
});
