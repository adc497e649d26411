import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { afterEach, describe, it } from "node:test";
import { company, persist, setUp } from "../../harness/company.js";
import { cleanUp, defer, folder, SQLITE, serve, succeed, until } from "../../harness/processes.js";
import { citusDatabase } from "../../harness/store/citus.js";
import { runSql } from "../../harness/store/sql.js";

const CUSTOMERS = 12;
const MESSAGES_MAX = 3_000;

/** Customers who keep writing. `stop` gives each one's thread with its texts. */
function keepWriting(app) {
  let isStopped = false;
  const writers = Array.from({ length: CUSTOMERS }, async (_, customer) => {
    const [thread, texts] = [await app.begin(`Customer ${customer}`, "0"), ["0"]];
    while (!isStopped && texts.length < MESSAGES_MAX) {
      const message = { thread, id: randomUUID(), text: String(texts.length) };
      await persist(() => app.call("Send", message));
      texts.push(message.text);
    }
    return { thread, texts };
  });
  return {
    stop() {
      isStopped = true;
      return Promise.all(writers);
    },
  };
}

describe("a store on Citus", () => {
  afterEach(cleanUp);

  it("is distributed and backed up while customers write, and loses nothing", async () => {
    const database = await citusDatabase(defer);
    const store = ["--store", database.url];
    const server = await serve({ store });
    const firm = await company(await setUp(server.web, await server.link()));
    const load = keepWriting(await firm.app());
    await until(async () => Number(await database.sql("SELECT COUNT(*) FROM message")) > 5 * CUSTOMERS);
    assert.match(await succeed("store", "distribute", ...store), /The table word is distributed/);
    assert.match(await succeed("store", "distribute", ...store), /The table message is already distributed/);

    for (let backups = 0; backups < 5; backups++) {
      const data = folder();
      await succeed("store", "backup", ...store, join(data, "messages.sqlite"));
      const torn = "SELECT id FROM thread WHERE last_number <> (SELECT COUNT(*) FROM message WHERE thread = thread.id)";
      assert.equal(runSql({ store: SQLITE, data }, torn), "", "a backup is of one moment on all servers");
    }

    for (const { thread, texts } of await load.stop()) {
      const sql = `SELECT COUNT(*) FROM message WHERE thread = '${thread}' AND kind = 'text'`;
      assert.equal(Number(await database.sql(sql)), texts.length);
    }
    const withRows = `SELECT COUNT(DISTINCT (nodename, nodeport))
      FROM run_command_on_placements('message', 'SELECT COUNT(*) FROM %s') WHERE result <> '0'`;
    assert.ok(Number(await database.sql(withRows)) > 1, "the rows are spread");
  });
});
