// Searches through a server with many articles, which are numbered copies of the bank's in CENTRALITA_DATA.
// Usage: node tests/benchmarks/knowledge.js [ARTICLES]

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { company, persist, setUp } from "../harness/company.js";
import { cleanUp, freeAddress, postgres, serve } from "../harness/processes.js";
import { statementCounter } from "../harness/store/statement-counter.js";
import { BANK, importFiles } from "../knowledge/bank.js";
import { publish } from "../knowledge/library.js";

const ARTICLES = Number(process.argv[2] ?? 10_000);
const ARTICLES_PER_FILE = 500;
const SEARCHES = 1000;
const CHANGES = 10;
const MIB = 2 ** 20;

const lines = readFileSync(BANK, "utf8").trim().split("\n");
const originals = lines.map((line) => JSON.parse(line));

function article(number) {
  const { title, text } = originals[number % originals.length];
  return { id: `article-${number}`, title: `${title} ${number}`, text, audience: "public" };
}

async function addArticles(admin) {
  const articles = Array.from({ length: ARTICLES }, (_, number) => article(number));
  while (articles.length > 0) {
    const file = JSON.stringify(articles.splice(0, ARTICLES_PER_FILE));
    await importFiles(admin, { "articles.json": file }, { publishes: true });
  }
  assert.equal((await admin.call("knowledge/published")).total, ARTICLES);
}

async function timeSearch(admin, text) {
  const start = performance.now();
  const hits = await admin.call("knowledge/desk/search", { text });
  assert.ok(hits.length > 0, text);
  return performance.now() - start;
}

function residentMib({ child }) {
  const [, kib] = readFileSync(`/proc/${child.pid}/status`, "utf8").match(/VmRSS:\s+(\d+)/);
  return (kib * 1024) / MIB;
}

async function metric(health, name) {
  const text = await (await fetch(`http://${health}/metrics`)).text();
  return Number(text.match(new RegExp(`^centralita_${name}\\S* (\\S+)`, "m"))[1]);
}

const percentile = (times, share) => times.toSorted((one, other) => one - other)[Math.floor(share * times.length)];
const print = (name, value) => console.log(`| ${name} | ${value.toFixed(1)} |`);

async function measureSearches(admin, health, counts) {
  const secondsBefore = await metric(health, "knowledge_search_seconds_sum");
  const [statementsBefore, start] = [counts.statements, performance.now()];
  const times = [];
  while (times.length < SEARCHES) {
    times.push(await timeSearch(admin, `I have a question about ${article(times.length % ARTICLES).title}`));
  }
  const statements = counts.statements - statementsBefore;
  const seconds = (await metric(health, "knowledge_search_seconds_sum")) - secondsBefore;
  print("request with 12 quotes, median, ms", percentile(times, 0.5));
  print("request with 12 quotes, 99th percentile, ms", percentile(times, 0.99));
  print("the search within it, mean, ms", (1000 * seconds) / SEARCHES);
  print("SQL statements a second meanwhile, with the background's", (1000 * statements) / (performance.now() - start));
}

async function measureChanges(admin) {
  const times = [];
  while (times.length < CHANGES) {
    const word = `novelty${times.length}`;
    await publish(admin, { title: word, body: article(times.length).text });
    times.push(await timeSearch(admin, word));
  }
  print("first search after a change, median, ms", percentile(times, 0.5));
}

try {
  const { url, counts } = await statementCounter(await postgres());
  const health = await freeAddress();
  const first = await serve({ args: ["--store", url, "--health", health, "--web-limits", "user_calls=1000000"] });
  const { admin } = await company(await setUp(first.web, await first.link()));
  await addArticles(admin);
  await first.stop("SIGTERM");
  const server = await first.again();
  await persist(() => admin.call("knowledge/settings/get"));

  console.log(`| ${ARTICLES} articles | |\n| --- | --- |`);
  const residentBefore = residentMib(server);
  print("first search after a start, ms", await timeSearch(admin, article(0).title));
  await measureSearches(admin, health, counts);
  await measureChanges(admin);
  print("index, as counted for knowledge_mib, MiB", (await metric(health, "knowledge_index_bytes")) / MIB);
  print("growth of the process, MiB", residentMib(server) - residentBefore);
} finally {
  await cleanUp();
}
