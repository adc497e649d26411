/** The server words the refusals about calls in English. */
export const refusals = {};
