// Helpers for planning jobs.

import { until } from "../harness/processes.js";

/** Waits until a user's job has ended in any way, and returns it. */
export const finished = (user, { id }) =>
  until(async () => {
    const job = await user.call("planning/jobs/get", { id });
    return job.ended_at !== null && job;
  });
