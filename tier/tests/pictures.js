// Takes the manual's pictures from `centralita try`: npm run pictures [FOLDER]

import { join } from "node:path";
import {
  bubbles,
  button,
  closePages,
  editor,
  fill,
  log,
  newPage,
  press,
  see,
  submit,
  write,
} from "./harness/browser/chromium.js";
import { cleanUp, folder, freeAddress, ROOT, start, until } from "./harness/processes.js";

const target = process.argv[2] ?? join(ROOT, "docs/pictures");
const WIDE = { width: 1440, height: 860 };

async function take(page, name, size = WIDE) {
  await page.mouse.move(0, 0);
  for (const [look, colorScheme, viewport] of [
    ["phone", "light", { width: 390, height: 780 }],
    ["dark", "dark", size],
    ["light", "light", size],
  ]) {
    await page.setViewportSize(viewport);
    await page.emulateMedia({ colorScheme });
    await page.waitForTimeout(300);
    await page.screenshot({ path: join(target, `${name}-${look}.png`) });
  }
}

async function assign(page, name, answer) {
  await page.getByRole("option", { name }).click();
  await press(page, "Assign to me");
  await write(page, answer);
}

/** From the open chat, to a number that its visitor has given. */
async function callVisitor(page, chat) {
  await write(chat, "Could you call me? +44 20 7946 0123");
  await see(log(page), "Could you call me?");
  await write(page, "Of course. Your phone will ring in a moment.");
  await press(page, "Confirm");
  await page.locator(".head").getByRole("heading", { name: "Greta", exact: true }).waitFor();
  await press(page, "Call");
  await submit(page, { Number: "+44 20 7946 0123" }, "Call");
  await see(page.getByRole("timer"), /^0:0[4-9]$/);
  await take(page, "call");
  await press(page, "Hang up");
  await press(page, "Wrap up");
  await fill(page, { Disposition: "Solved" });
  await press(page, "Complete");
  await see(log(page), "Size M");
}

/** A flow to start from, in the middle of its test. */
async function tryFlow(page) {
  await page.getByRole("link", { name: "Flows" }).click();
  await press(page, "New flow");
  await submit(page, { Name: "Order status", "Begin with": "An order look-up" }, "Create");
  await press(page, "Test");
  for (const text of ["Hi! Where is my bike?", "A-1042"]) {
    await fill(page, { "Write as the customer": text });
    await press(page, "Send");
    await see(log(page), text);
  }
  await press(page, "Make up a result");
  await submit(page, { "JSON of the response": '{ "state": "on its way" }' }, "Apply");
  await see(log(page), "anything else");
}

try {
  const server = await start(["try", "--web", await freeAddress()], { TMPDIR: folder() });
  const page = await newPage({ baseURL: new URL(await server.link()).origin });
  await page.goto(await server.link());
  const [chat, desk] = [
    page.frameLocator("[title=Customer]").frameLocator("iframe"),
    page.frameLocator("[title=Agent]"),
  ];
  await see(desk, "Diego");
  await chat.getByLabel("Your name").fill("Greta");
  await write(chat, "Hi! I am 1.72 m tall. Which size of the Gravel 2 fits me?");
  await press(chat, "Talk to a person");
  await press(desk, "Accept");
  await write(desk, "Hello Greta! Size M it is. Would you like a test ride?");
  await see(log(chat), "Size M it is");
  await write(chat, "Yes, please. Is Saturday possible?");
  await see(log(desk), "Saturday");
  await page.screenshot({ path: join(target, "try.png") });

  await page.goto("/desk");
  const site = await page.context().newPage();
  await site.goto("/try/site");
  await see(site.frameLocator("iframe"), "Saturday");
  await take(site, "widget", { width: 1000, height: 720 });

  await callVisitor(page, site.frameLocator("iframe"));
  await assign(page, "Emma", "Of course. The new invoice is on its way.");
  // Her reply would stop the End.
  await until(async () => (await bubbles(page)).length > 2);
  await press(page, "End");
  await fill(page, { Disposition: "Solved" });
  await press(page, "Complete");
  await see(log(page), "Size M");
  await assign(
    page,
    "Carla",
    "I am sorry, Carla. Your bike is at the local depot, and I can have it delivered tomorrow morning.",
  );
  await see(log(page), "driver");
  await press(page, "Note");
  await write(page, "The depot has confirmed 9 to 11.");
  await press(page, "Reply");
  await editor(page).fill("Yes, half an hour before.");
  await write(site.frameLocator("iframe"), "Around eleven would be ideal.");
  const other = await newPage();
  await other.goto(site.url());
  await write(other.frameLocator("iframe"), "Do you ship to the Canary Islands?");
  const person = button(other.frameLocator("iframe"), "Talk to a person");
  await person.or(other.frameLocator("iframe").getByText("will take over")).first().click();
  await button(page, "Accept").waitFor();
  await take(page, "desk");

  await page.getByRole("link", { name: "Live", exact: true }).click();
  await press(page, "Accept");
  await see(log(page), "Canary");
  await page.getByRole("link", { name: "Live", exact: true }).click();
  await see(page, /^ASA$/);
  await take(page, "live");
  await page.getByRole("link", { name: "Farid" }).waitFor({ state: "detached", timeout: 90_000 });
  await page.getByRole("link", { name: "Reports" }).click();
  await page.getByRole("link", { name: /^Overview/ }).click();
  await see(page, "Figures as of");
  await take(page, "reports", { width: 1440, height: 1110 });
  await page.getByRole("link", { name: "History" }).click();
  await see(page, "Farid");
  await take(page, "history");
  await page.getByRole("link", { name: "Administration" }).click();
  await see(page, "Longest idle");
  await take(page, "admin");
  await page.getByRole("link", { name: "Automations" }).click();
  await see(page, "Last run");
  await page.screenshot({ path: join(target, "automations.png"), clip: { x: 0, y: 0, ...WIDE, height: 680 } });
  await tryFlow(page);
  await take(page, "flows");
  await closePages();
} finally {
  await cleanUp();
}
