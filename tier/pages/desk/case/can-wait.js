// Whether a conversation is of the kind whose case usually lasts days.

import { directory } from "../../shell/session.js";

/** Those of the channels with an inbox. They have Pending, On hold and Solve in place of Snooze and End. @param {Summary | undefined} one */
export const canWait = (one) =>
  Boolean(one?.case && !one.call && one.origin !== "external" && directory.inbox_channels.includes(one.channel));
