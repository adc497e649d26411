// `centralita try`, and the reports of its history.

import { signIn, user } from "./company.js";
import { folder, freeAddress, start, succeed } from "./processes.js";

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
