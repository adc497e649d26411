// The tour's part about reports, the reporting API and the live view.

import { until } from "../../harness/processes.js";
import { reportingClient } from "../../harness/reports/api-client.js";
import { NOON_ZONE } from "../../harness/reports/company.js";

const REPORT = { data_set: "legs", measures: ["arrived", "wait_mean_ms"], groupings: ["queue"] };
const day = (offset) => new Date(Date.now() + offset * 86_400_000).toISOString().slice(0, 10);
/** It covers the tour, also at midnight. */
const period = () => ({ from: day(-1), to: day(1), zone: "UTC" });

function noteColumns(facts, label, csv) {
  for (const [place, name] of csv.split(/\r?\n/)[0].split(",").entries())
    facts.add(`${label} column ${place + 1} = ${name}`);
}

export async function reports({ admin, facts }) {
  const question = { reports: [{ ...REPORT, compares: true }], period: period(), zone: "UTC", language: "en" };
  // Two conversations were handled and rated, and their sums follow a moment later.
  const counts = [
    { data_set: "legs", measures: ["handled"] },
    { data_set: "ratings", measures: ["ratings"] },
  ];
  const areSummed = ({ results }) => results.every(({ answer }) => answer.is_complete && answer.totals[0] === 2);
  await admin.settled("reports/ask", { ...question, reports: counts }, areSummed);
  await admin.call("reports/ask", question);
  await admin.call("reports/choices");
  await admin.call("reports/rows", { rows: "legs", query: { period: period(), limit: 10 }, language: "en" });
  await admin.get("/api/reports/file", { request: JSON.stringify({ legs: { period: period() } }), format: "xlsx" });

  const content = { kind: "report", ...REPORT, chart: "bars" };
  const { id: report } = await admin.call("reports/save", {
    name: "Waits",
    is_shared: true,
    span: "last_week",
    zone: "UTC",
    content,
  });
  const plan = { rhythm: "monthly", hour: 6, zone: "UTC", addresses: ["boss@example.com"], attachment: "csv" };
  const { id } = await admin.call("reports/schedule", { report, plan });
  const { dictionary } = await admin.call("reports/library", { language: "en" });
  for (const { id, measures, dimensions } of dictionary.data_sets)
    for (const name of [...measures, ...dimensions]) facts.add(`the data set ${id} has ${name}`);
  await admin.call("reports/send-now", { id, to_all: true });
  await admin.settled("reports/schedules", {}, ([{ mailings }]) => mailings[0]?.state === "sent");
  await admin.call("reports/schedules");
  await admin.call("reports/unschedule", { id });
  await admin.call("reports/delete", { id: report });
}

export async function reportingApi({ web, admin, http, facts, rated }) {
  const { id, secret } = await admin.call("report-keys/create", { name: "BI", access: "figures", queues: [] });
  await admin.call("report-keys/change", { id, name: "Warehouse", access: "customers", queues: [] });
  await admin.call("report-keys");
  const unnoted = reportingClient(web, secret);
  const headers = { authorization: `Bearer ${secret}` };
  const get = (path, query) => http.get(`/reporting/v1/${path}?${new URLSearchParams(query)}`, headers);
  const post = (path, input, status) => http.post(`/reporting/v1/${path}`, input, headers, status);

  for (const path of Object.keys((await unnoted.get("openapi.json")).paths))
    facts.add(`openapi.json describes ${path}`);
  await get("dictionary", { language: "es" });
  const paths = (await get("reports")).reports.map(({ path }) => path.replace("/reporting/v1/", ""));
  for (const path of paths) facts.add(`the reporting API lists ${path}`);
  for (const path of paths.filter((path) => !path.startsWith("rows/"))) await get(path, period());
  await post("questions", { ...REPORT, filters: [{ dimension: "channel", values: ["chat"] }], period: period() });
  for (const list of ["contacts", "traffic"]) {
    await get(`rows/${list}`, { ...period(), limit: 100 });
    noteColumns(facts, `GET /reporting/v1/rows/${list} 200`, await get(`rows/${list}`, { ...period(), format: "csv" }));
  }
  const timespan = { from: day(-3), to: day(-2) };
  const job = await post("reports/contacts/jobs", { format: "csv", timezone: "Europe/Madrid", timespan }, 202);
  await until(async () => (await unnoted.get(`reports/contacts/jobs/${job.id}`)).status === "done");
  await get(`reports/contacts/jobs/${job.id}`);
  await get(`reports/contacts/files/${job.id}`);
  const { number } = (await get(`conversations/${rated.id}`)).messages.find(({ files }) => files?.length);
  await get(`conversations/${rated.id}/messages/${number}/files/0`);
  await admin.call("report-keys/revoke", { id });
  await http.get("/reporting/v1/reports", headers, 401);
}

export async function liveView({ firm, admin, ana, http }) {
  await (await firm.app({}, { simplified: { queues: [firm.billing] } })).begin("Pablo", "About my bill");
  await until(async () => (await firm.live()).some(({ stage }) => stage === "inbox"));
  const layout = await admin.call("live/layout");
  await admin.call("live/save-layout", { ...layout, widgets: [{ kind: "queues", width: "half", height: "tall" }] });
  const socket = await http.socket(`/api/live/socket?domain=${firm.domain}`, { cookie: admin.cookie });
  socket.send({ type: "wish", tag: 1, zone: NOON_ZONE, period: "60", list: {} });
  await socket.note("changes");
  socket.close();
  await ana.call("agents/load");
}
