// The pictures of conversations, as the customer and the agent see them.

import { bubbles, button, editor, fill, log, newPage, press, see, submit, write } from "../harness/browser/chromium.js";
import { until } from "../harness/processes.js";

const widget = (site) => site.frameLocator("iframe");
const statusMenu = (page) => page.getByLabel("Status", { exact: true });
const openConversation = (page, name) => page.getByRole("option", { name }).click();

/** Runs the steps in a second tab, on one of the simulated customer's pages. */
async function asCustomer(page, path, steps) {
  const tab = await page.context().newPage();
  await tab.goto(path);
  await steps(tab);
  await tab.close();
}

async function assign(page, name) {
  await openConversation(page, name);
  await press(page, "Take");
}

async function complete(page) {
  await fill(page, { Disposition: "Solved" });
  await press(page, "Finish wrap-up");
  await button(page, "Finish wrap-up").waitFor({ state: "hidden" });
}

async function end(page) {
  await press(page, /^(End|Solve)$/);
  await complete(page);
}

let hasChat = false;

/** Starts the chat with Greta on /try, unless an earlier picture has done so. */
async function ensureChat(page) {
  if (hasChat) return;
  const chat = widget(page.frameLocator("[title=Customer]"));
  const desk = page.frameLocator("[title=Agent]");
  await chat.getByLabel("Your name").fill("Greta");
  await write(chat, "Hi! I am 1.72 m tall. Which size of the Gravel 2 fits me?");
  await press(chat, "Talk to a person");
  await press(desk, "Accept");
  await write(desk, "Hello Greta! Size M it is. Would you like a test ride?");
  await see(log(chat), "Size M it is");
  await write(chat, "Yes, please. Is Saturday possible?");
  await see(log(desk), "Is Saturday possible");
  hasChat = true;
}

/** A new visitor asks for an agent, so that an offer rings at the desk. */
async function ringOffer(page) {
  const site = await newPage();
  await site.goto(new URL("/try/site", page.url()).href);
  const chat = widget(site);
  await write(chat, "Do you ship to the Canary Islands?");
  await button(chat, "Talk to a person").or(chat.getByText("will take over")).first().click();
  await button(page, "Accept").waitFor();
}

/** @type {Record<string, import("./main.js").Picture>} */
export const DESK = {
  account: {
    path: "/desk",
    size: { height: 1200 },
    async steps(page) {
      await press(page, "Account");
      await button(page, "Set up a second factor").waitFor();
    },
  },
  "status-timer": {
    path: "/desk",
    size: { height: 260 },
    async steps(page) {
      await statusMenu(page).selectOption({ label: "Break" });
      await see(page.getByRole("timer"), "of 12 min");
    },
    async after(page) {
      await statusMenu(page).selectOption({ label: "Available" });
      await page.getByRole("timer").filter({ hasText: "of 12 min" }).waitFor({ state: "hidden" });
    },
  },
  try: { path: "/try", steps: ensureChat },
  widget: {
    path: "/try",
    hasVariants: true,
    async steps(page) {
      await ensureChat(page);
      await page.setViewportSize({ width: 1000, height: 720 });
      await page.goto("/try/site");
      await see(widget(page), "Saturday");
    },
  },
  call: {
    path: "/try",
    hasVariants: true,
    async steps(page) {
      await ensureChat(page);
      await page.goto("/desk");
      await openConversation(page, "Greta");
      await asCustomer(page, "/try/site", async (site) => {
        await write(widget(site), "Could you call me? +44 20 7946 0123");
        await see(log(page), "Could you call me?");
      });
      await write(page, "Of course. Your phone will ring in a moment.");
      await press(page, "Confirm");
      await page.locator(".head").getByRole("heading", { name: "Greta", exact: true }).waitFor();
      await press(page, "Call");
      await submit(page, { Number: "+44 20 7946 0123" }, "Call");
      await see(page.getByRole("timer"), /^0:0[4-9]$/);
    },
    async after(page) {
      await press(page, "Hang up");
      await press(page, "Wrap up");
      await complete(page);
    },
  },
  contact: {
    path: "/desk",
    size: { width: 1000, height: 520 },
    async steps(page) {
      await assign(page, "Emma");
      await write(page, "Of course. The new invoice is on its way.");
      // A message that arrives just after End keeps the conversation open.
      await until(async () => (await bubbles(page)).length > 2);
      await end(page);
      await page.goto("/contacts");
      await page.getByRole("searchbox").fill("Emma");
      await page.getByRole("link", { name: "Emma Sample" }).click();
      await see(page, "Invoice");
    },
  },
  "desk-email": {
    path: "/desk",
    async steps(page) {
      await asCustomer(page, "/try/mailbox", async (mailbox) => {
        await fill(mailbox, {
          Subject: "A rack for the Tour 5",
          Text: "Hello,\n\nI bought a Tour 5 from you. Which rear rack fits it, and can you mount it for me?\n\nThank you!",
        });
        await press(mailbox, "Send");
        await see(log(mailbox), "rear rack");
      });
      await assign(page, "I bought");
      await page.locator("[contenteditable=true]").fill("Our Tour rack fits, and we can mount it while you wait.");
    },
    async after(page) {
      await press(page, "Send");
      await see(page.getByRole("option"), "Our Tour rack");
    },
  },
  "desk-whatsapp": {
    path: "/desk",
    async steps(page) {
      await asCustomer(page, "/try/phone?channel=whatsapp", async (phone) => {
        await fill(phone, { Text: "Is my bike ready? I left it at the workshop on Monday." });
        await press(phone, "Send");
        await assign(page, "Is my bike ready");
        await write(page, "Yes, it has a new chain and new brake pads. You can collect it today.");
        await see(log(page), /^Read$/);
      });
    },
    after: end,
  },
  desk: {
    path: "/desk",
    hasVariants: true,
    async steps(page) {
      await assign(page, "Carla");
      await write(
        page,
        "I am sorry, Carla. Your bike is at the local depot, and I can have it delivered tomorrow morning.",
      );
      await see(log(page), "driver");
      await press(page, "Note");
      await write(page, "The depot has confirmed 9 to 11.");
      await press(page, "Reply");
      await editor(page).fill("Yes, half an hour before.");
      await ringOffer(page);
    },
    async after(page) {
      await press(page, "Accept");
      await button(page, "Accept").waitFor({ state: "hidden" });
    },
  },
};
