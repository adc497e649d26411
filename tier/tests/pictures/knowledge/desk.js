// The picture of the suggestions at the desk. It has a workspace of its own.

import { see } from "../../harness/browser/chromium.js";
import { automatic, open } from "../../harness/browser/desk.js";
import { company } from "../../harness/company.js";
import { publish } from "../../knowledge/library.js";

const ARTICLES = [
  { title: "How long a refund takes", body: "A refund takes 5 working days after your return has reached us." },
  {
    title: "Late refunds",
    body: "If the refund for a return takes too long, ask Billing to trace it.",
    audience: "staff",
  },
];
const TEMPLATE = { name: "Refund sent", texts: [{ text: "We have your return, and your refund will not take long." }] };

let session;

/** @type {Record<string, import("../main.js").Picture>} */
export const DESK_ASSISTANCE = {
  "desk-suggestions": {
    path: "/history",
    size: { height: 620 },
    async steps(page) {
      session = (await page.context().cookies()).find(({ name }) => name === "centralita");
      const account = { web: new URL(page.url()).origin, cookie: `centralita=${session.value}` };
      const firm = await company(account, { name: "Online shop" });
      for (const article of ARTICLES) await publish(firm.admin, article);
      await firm.admin.call("templates/save", { template: TEMPLATE });
      const agent = await firm.agent("Ana Ruiz");
      await page.context().addCookies([{ ...session, value: agent.cookie.split("=")[1] }]);
      await page.goto(`/desk?domain=${firm.domain}`);
      const app = await firm.app({}, { ...automatic(firm.support), address: "Shop app" });
      await app.begin("Carla Vidal", "How long does the refund for my return take?");
      await open(page, "Carla Vidal");
      await see(page, "Staff only");
    },
    after: (page) => page.context().addCookies([session]),
  },
};
