/** The server words the refusals about rules in English. */
export const refusals = {};
