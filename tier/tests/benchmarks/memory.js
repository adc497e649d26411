// Fills an instance's budgets one after the other, as they are with the chart's 2 GiB, and prints the process's memory.
// Usage: node tests/benchmarks/memory.js

import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { hangingAccount } from "../harness/account-isolation.js";
import { securedCluster } from "../harness/auth/secured-cluster.js";
import { company, persist, setUp } from "../harness/company.js";
import { LOOPBACK } from "../harness/messaging/mock-provider.js";
import { eachOf } from "../harness/people.js";
import { cleanUp, freeAddress } from "../harness/processes.js";
import { importFiles } from "../knowledge/bank.js";
import { randomOf } from "../limits/growing-inputs.js";

const MIB = 1 << 20;
const LIMITS = "knowledge_mib=256,user_calls=1000000,app_calls=1000000,address_calls=1000000";
const [ACCOUNTS, ARTICLES, WORDS, ARTICLES_PER_FILE] = [3, 2_600, 1_000, 100];
/** A thread keeps up to 16 KiB of its last messages in memory. */
const [THREADS, MESSAGE] = [12_000, "Hello ".repeat(1_300)];
const [SENDERS, REQUESTS] = [48, 4];

const times = (count, make) => Array.from({ length: count }, (_, at) => make(at));
const below = randomOf(1);
/** Some words are far more frequent than others. */
const word = () => `w${below(1 + below(50_000)).toString(36)}`;

async function addArticles({ admin }) {
  for (let first = 0; first < ARTICLES; first += ARTICLES_PER_FILE) {
    const article = (at) => ({
      id: `a${first + at}`,
      title: `${word()} ${first + at}`,
      text: times(WORDS, word).join(" "),
    });
    await importFiles(admin, { "a.json": JSON.stringify(times(ARTICLES_PER_FILE, article)) }, { publishes: true });
  }
}

const search = ({ admin }) => persist(() => admin.call("knowledge/desk/search", { text: word() }));

async function addThreads(apps) {
  await eachOf(
    times(THREADS, (at) => `Customer ${at}`),
    async (id, at) => {
      const app = apps[at % apps.length];
      const { id: thread } = await persist(() => app.call("Start", { customer: { id } }));
      for (const id of ["first", "second"]) await persist(() => app.call("Send", { thread, id, text: MESSAGE }));
    },
  );
}

/** Sends more files at once than the budget for bodies admits, and gives the numbers of each status. */
async function sendFiles(web, apps) {
  const statuses = {};
  const file = { name: "a.pdf", data: Buffer.alloc(10 * MIB, 1).toString("base64") };
  const senders = times(SENDERS, async (at) => {
    const app = apps[at % apps.length];
    const { id: thread } = await persist(() => app.call("Start", { customer: { id: randomUUID() } }));
    const body = Buffer.from(JSON.stringify({ thread, id: "file", file }));
    const headers = { authorization: `Bearer ${app.api_key}`, "content-type": "application/json" };
    for (let request = 0; request < REQUESTS; request++) {
      const { status } = await fetch(`${web}/apps/v1/Send`, { method: "POST", headers, body }).catch(() => ({}));
      statuses[status ?? "closed"] = (statuses[status ?? "closed"] ?? 0) + 1;
    }
  });
  await Promise.all(senders);
  return JSON.stringify(statuses);
}

try {
  const [cluster, health] = [await securedCluster(), await freeAddress()];
  const { web, child } = await cluster.tier([...LOOPBACK, "--web-limits", LIMITS, "--health", health]);
  const newAccount = async () => setUp(web, await cluster.link(), `${randomUUID()}@example.com`);
  const mib = (field) => readFileSync(`/proc/${child.pid}/status`, "utf8").match(`${field}:\\s+(\\d+)`)[1] >> 10;
  const print = (step, note = "") => console.log(`| ${step} | ${mib("VmRSS")} | ${mib("VmHWM")} | ${note} |`);
  const [firms, apps] = [[], []];
  while (firms.length < ACCOUNTS) firms.push(await company(await newAccount()));
  for (const firm of firms) apps.push(await firm.app(), await firm.app());
  console.log("| After | Resident, MiB | Peak so far, MiB | |\n| --- | ---: | ---: | --- |");
  print("The start");

  for (const firm of firms) await addArticles(firm);
  for (const firm of [...firms, ...firms]) await search(firm);
  const metrics = await (await fetch(`http://${health}/metrics`)).text();
  print("Search indexes", `${metrics.match(/^centralita_knowledge_index_bytes\S* (\S+)/m)?.[1] >> 20} MiB counted`);
  for (let count = 0; count < 2; count++) await hangingAccount(await newAccount(), 1);
  print("Large e-mails that hang");
  await addThreads(apps);
  print("Conversations");
  const [statuses] = await Promise.all([sendFiles(web, apps), ...firms.map(search)]);
  print("Large requests, beside indexes that are built again", statuses);
} finally {
  await cleanUp();
}
