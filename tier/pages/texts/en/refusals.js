// The server's error messages by their codes, and the nouns in them. English needs none, because the server sends English.

/** @type {Fields} */
export const refusals = {};

/** @type {Fields} */
export const nouns = {};
