// Puts the parts of an account together.

import { configuration } from "./configuration.js";
import { helpCentre } from "./help-centre.js";
import { kindAt } from "./kinds.js";
import { macros } from "./macros.js";
import { organizations, users } from "./people.js";
import { DAY, now } from "./table.js";
import { tickets } from "./tickets.js";

export function account(options) {
  const today = now() - (now() % DAY);
  const data = {
    options,
    today,
    /** When the account was opened. Its tickets start a hundred days later, and end before yesterday. */
    opened: today - 1105 * DAY,
    customers: Math.max(20, Math.ceil(options.tickets / 3)),
    companies: Math.max(6, Math.ceil(options.tickets / 100)),
    /** Records contain the server's address, so they can only be made once it listens. */
    setUp(url) {
      data.url = url;
      data.link = (path) => `${url}/api/v2/${path}.json`;
      Object.assign(data, configuration(data));
      data.macros = macros(data);
      data.helpCentre = helpCentre(data);
      data.organizations = organizations(data);
      data.users = users(data);
      data.tickets = tickets(data);
    },
    idOf(kind) {
      for (let index = 0; index < 60; index++)
        if (kindAt(index, options).name === kind) return data.tickets.idAt(index);
      throw new Error(`No ticket is of the kind "${kind}". Use a name from kinds.js, and at least 60 tickets.`);
    },
  };
  return data;
}
