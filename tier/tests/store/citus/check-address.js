// Without a Citus cluster, the tests would pass on plain PostgreSQL, or each would fail by itself.

import { cleanUp, newStore } from "../../harness/processes.js";

if (!process.env.CITUS) {
  console.error("Set CITUS to postgres://SUPERUSER@COORDINATOR/DATABASE, a database to which workers were added.");
  process.exit(1);
}
try {
  await newStore();
} finally {
  await cleanUp();
}
