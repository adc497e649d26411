// `centralita try`, and the reports of its history.

import { post, signIn, user } from "./company.js";
import { folder, freeAddress, start, succeed, until } from "./processes.js";

/** An example that keeps its data. `again` starts it once more. */
export async function example(args = [], { data = folder(), env, customers = 0 } = {}) {
  const address = await freeAddress();
  const server = await start(["try", "--web", address, "--keep", data, "--customers", `${customers}`, ...args], env);
  const web = `http://${address}`;
  const cookie = await signIn(web, "link", { link: (await server.link()).split("#")[1] });
  const [reportsLink] = await server.printed(/http\S+\/reports\S+/);
  const printed = (name, { from, to }, ...more) =>
    succeed("report", name, "--data", data, "--from", from, "--to", to, ...more);
  return {
    server,
    web,
    data,
    reportsLink,
    admin: user({ web, cookie }, "dom_1"),
    printed,
    report: async (...words) => JSON.parse(await printed(...words, "--json")),
    again: () => example(args, { data, env, customers }),
  };
}

/** Makes the example's phone line work as beside a PBX: without audio of its own, and without its menu. */
export async function withoutAudio({ admin, web }) {
  const { touchpoint, channel, connector, settings } = (await admin.call("entrances")).find(
    ({ channel }) => channel === "voice",
  );
  const plain = { ...settings, carries_audio: false, flow: "" };
  // The line is closed in between, so that no call can still meet the old settings.
  for (const is_enabled of [false, true]) {
    await admin.call("entrances/save", { touchpoint, channel, connector, settings: { ...plain, is_enabled } });
    await until(async () => (await post(`${web}/try/call`, {})).state === (is_enabled ? "idle" : "no_line"));
  }
}
