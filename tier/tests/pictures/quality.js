// The pictures of scorecards, quality reviews and calibrations. They come last, because they add people.

import { fill, press, see } from "../harness/browser/chromium.js";
import { PASSWORD, signIn, user } from "../harness/company.js";
import { assignment, withOrganisation } from "../harness/organisation.js";

const DOMAIN = "dom_1";

/** The session of the example's administrator, while a picture is taken as another user. */
let ownCookies = [];

const sessionCookies = async (page) => (await page.context().cookies()).filter(({ name }) => name === "centralita");

/** The example company, with the API of the user who is signed in on the page. */
async function exampleOf(page) {
  const [{ name, value }] = await sessionCookies(page);
  const account = { web: new URL(page.url()).origin, cookie: `${name}=${value}` };
  return withOrganisation(account, { account, admin: user(account, DOMAIN), domain: DOMAIN });
}

const listReviews = async (caller, filter) => (await caller.call("quality/reviews", { filter })).rows;

async function signInAsReviewedAgent(page) {
  const { admin, account } = await exampleOf(page);
  const [{ agent_name }] = await listReviews(admin, { list: "all" });
  const { id } = (await admin.call("people/names")).find(({ name }) => name === agent_name);
  const person = await admin.call("people/get", { id });
  await admin.call("people/save", { user: person.user, desk: person.desk, password: PASSWORD });
  const cookie = await signIn(account.web, "password", { email: person.user.email, password: PASSWORD });
  ownCookies = await sessionCookies(page);
  await page.context().addCookies([{ ...ownCookies[0], value: cookie.split("=")[1] }]);
}

/** Returns the calibration's id. */
async function calibrate(page) {
  const firm = await exampleOf(page);
  const role = assignment("reviewer", "domains", DOMAIN);
  const own = await page.evaluate(() => JSON.parse(document.getElementById("data").textContent).user.id);
  const others = [await firm.person("Rita Example", role), await firm.person("Sam Example", role)];
  const [{ conversation, scorecard }] = await listReviews(firm.admin, { list: "all", state: "appealed" });
  const reviewers = [own, ...others.map(({ id }) => id)];
  const { id } = await firm.admin.call("quality/calibrations/create", { conversation, scorecard, reviewers });
  const opinions = [
    [firm.admin, [0, 1, 3, 0, 2, 0, 1], ["", "", "", "No day of delivery."]],
    [others[0], [0, 1, 3, 1, 2, 0, 1], ["", "", "", "“Leaves today” is enough."]],
    [others[1], [0, 1, 3, 0, 1, 0, 1], []],
  ];
  for (const [reviewer, points, notes] of opinions) {
    const { own_review } = await reviewer.call("quality/calibrations/get", { id });
    const { revision } = (await reviewer.call("quality/reviews/get", { id: own_review })).review;
    const answers = points.map((points) => ({ points }));
    await reviewer.call("quality/reviews/submit", { id: own_review, revision, answers, notes });
  }
  return id;
}

/** @type {Record<string, import("./main.js").Picture>} */
export const QUALITY = {
  scorecard: {
    path: "/admin/scorecards",
    async steps(page) {
      await page.getByRole("link", { name: "Customer care" }).click();
      await see(page, "% of the score");
    },
  },
  "quality-sample": {
    path: "/quality",
    async steps(page) {
      await press(page, "Draw a sample");
      await see(page.locator(".sample-outlook"), /been reviewed|Nothing is left/);
    },
  },
  "quality-review": {
    path: "/quality/to-do",
    async steps(page) {
      await page.locator("tbody a").first().click();
      await see(page, "0 of 7 answered");
      await page.keyboard.type("012");
      await page.getByRole("button", { name: "Add a comment" }).last().click();
      await fill(page, { "Comment on this message": "Correct. Start with a greeting next time." });
      await see(page, "Draft saved");
    },
  },
  calibration: {
    path: "/quality",
    async steps(page) {
      await page.goto(`/quality/calibrations/${await calibrate(page)}`);
      await see(page, "Agreed");
    },
  },
  "own-review": {
    path: "/quality",
    async steps(page) {
      await signInAsReviewedAgent(page);
      await page.goto("/quality/own");
      await page.getByRole("row", { name: "Waiting for you" }).getByRole("link").click();
      await see(page, "Reviewed by");
    },
    after: (page) => page.context().addCookies(ownCookies),
  },
};
