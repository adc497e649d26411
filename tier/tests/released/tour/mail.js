// The tour's part about e-mail. It is a list of its own, because it needs the mail servers.

import { ANA, BEN, mailServer } from "../../harness/mail/servers.js";
import { startTour } from "./features.js";

export async function tourMail(server, facts) {
  const [trip, mail] = await Promise.all([startTour(server, facts), mailServer()]);
  const { firm, admin, ana } = trip;
  await mail.touchpoint(firm);
  await admin.settled("entrances/health", {}, (all) => all.length);
  const written = { subject: "An invoice", text: "Here it is", html: "<p>Here <b>it</b> is</p>", cc: BEN };
  facts.sent(written);
  await mail.send({ ...written, files: { "invoice.txt": "Total: 12 EUR" } });
  const work = await trip.assigned();
  const about = { conversation: work.id };
  const { number } = await trip.message(work, ({ author }) => author === "customer");
  await ana.download("original", { ...about, number });
  await ana.get("/api/html", { ...about, number });
  await ana.call("conversations/claim", about);
  await ana.call("conversations/confirm", about);
  const letter = { about: number, subject: "Your invoice", to: [ANA], cc: [BEN], html: "<p>It is <b>paid</b></p>" };
  await ana.call("conversations/send", { ...about, id: "first", text: "It is paid", letter });
  await trip.message(work, ({ delivery }) => delivery?.state === "sent");
  await trip.end(work);
  await admin.watch(work.id);
}
