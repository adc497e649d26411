// The server words its refusals of a report's question in English.

export const staff = {};
