// The tour's part about the desk and the chat.

const SETTINGS = {
  country: "ES",
  own_history: true,
  past_within_queues: true,
  tags: ["vip", "late"],
  priority_signs: [{ level: 5, icon: "star" }],
  sounds: { offered: "bell", assigned: "harp", transferred: "knock", answer: "silent" },
  reply_target_minutes: { chat: 30 },
  silence_minutes: { chat: 600 },
  silence_warning: "Are you still there?",
  farewell_seconds: 30,
  retention_days: 30,
  facts_retention_days: 400,
};

/** A chat with uploads, a tag, a mention and a redaction, which its visitor rates. */
export async function ratedChat(trip) {
  const { http, firm, admin, ana } = trip;
  await admin.call("settings/save", { settings: SETTINGS });
  await admin.call("search/save", { is_enabled: true });
  await admin.call("search/settings");
  await ana.call("me/signature", { html: "<p>Ana, Support</p>" });
  for (const page of ["reports", "flows"]) await admin.get(`/${page}`);

  const chat = await firm.chat({ rating: { pause_days: 0 } });
  const path = `/chat/${chat.public_key}`;
  const headers = { authorization: `Bearer ${(await chat.visitor()).ticket}` };
  const call = (name, input) => http.post(`${path}/${name}`, input, headers);
  const { number } = await call("send", { id: "first", text: "My card is 4111", language: "en" });
  const work = await trip.assigned();
  const about = { conversation: work.id };
  const photo = await http.upload(`${path}/uploads?name=order.txt`, "One chain", headers);
  await call("send", { id: "second", text: "The order", uploads: [photo.upload] });
  const query = new URLSearchParams({ domain: firm.domain, name: "terms.txt", ...about });
  const terms = await http.upload(`/api/uploads?${query}`, "Two years", { cookie: ana.cookie });
  await ana.call("conversations/send", { ...about, id: "third", text: "The terms", uploads: [terms.upload] });

  const [colleague] = await ana.call("colleagues", { query: "adm" });
  await ana.call("conversations/send", { ...about, id: "fourth", text: "Look", note: true, mentions: [colleague.id] });
  await ana.call("conversations/tag", { ...about, add: ["vip"], remove: ["late"] });
  await ana.call("conversations/redact", { ...about, number, passage: "4111" });
  await ana.call("conversations/dispose", { ...about, disposition: "Solved" });
  await trip.end(work);
  await admin.call("mentions");
  await admin.call("mentions/see", about);
  await http.settled(`${path}/standing`, {}, headers, ({ asks_rating, hours }) => asks_rating && hours);
  await call("standing");
  await call("rate", { score: 5, comment: "Quick" });
  await ana.call("conversations/own-history", { filter: { tag: "vip" } });
  await ana.call("conversations/total", { filter: { tag: "vip" } });
  await admin.watch(work.id);
  trip.rated = work;
}

export async function deskActions(trip) {
  const { firm, admin, ana } = trip;
  await (await firm.app({}, firm.offered)).begin("Spammer", "Buy this");
  const { id: conversation, root } = await trip.assigned();
  await ana.call("conversations/snooze", { conversation, until: Date.now() + 3_600_000 });
  await ana.call("conversations/block", { conversation, days: 7 });
  await admin.call("contacts/blocked");
  await admin.call("contacts/unblock", { id: root });
  await ana.call("me/hand-back");
}
