// The server's error messages by their codes. English needs none, because the server sends English.

/** @type {Fields} */
export const refusals = {};
