/** The part of Failures about connections. */
export const staff = {
  failing_actions: "Actions of rules and flows in the last 24 hours",
  failing_connection: "Connection",
  failing_failed: "Failed",
  failing_unclear: "Unclear",
  failing_runs: "See the runs",
};
