// The nouns in the server's error messages. English needs none, because the server sends English.

/** @type {Fields} */
export const nouns = {};
