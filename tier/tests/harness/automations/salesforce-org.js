// The objects and records of the stand-in for Salesforce.

import { Answer } from "./mock-service.js";

export const EXTERNAL_ID = "Centralita_Id__c";
/** The owner that the assignment rule gives a case. */
export const TRIAGE = "00G000000000001AAA";
const RUN_AS = "005000000000001AAA";

export const refusal = (status, errorCode, message, fields = []) =>
  new Answer(status, [{ errorCode, message, fields }]);
export const NOT_FOUND = refusal(404, "NOT_FOUND", "The requested resource does not exist");

const text = (length, more) => ({ type: "string", length, ...more });
const reference = (to) => ({ type: "reference", to });
const FIXED = { type: "string", isFixed: true };
const COMMON = { Id: FIXED, CreatedDate: FIXED, LastModifiedDate: FIXED, OwnerId: text(18) };
const PREFIXES = { Account: "001", Contact: "003", Case: "500" };
const same = (one, other) => `${one}`.toLowerCase() === `${other}`.toLowerCase();

const schema = () => ({
  Account: { ...COMMON, Name: text(255) },
  Contact: {
    ...COMMON,
    Name: FIXED,
    AccountId: reference("Account"),
    Email: text(80, { type: "email" }),
    ...Object.fromEntries(["Phone", "MobilePhone", "Title", "Department", "Tier__c"].map((name) => [name, text(40)])),
  },
  Case: {
    ...COMMON,
    CaseNumber: FIXED,
    IsClosed: { type: "boolean", isFixed: true },
    ContactId: reference("Contact"),
    Subject: text(255),
    Description: text(32_000, { type: "textarea" }),
    SuppliedName: text(80),
    SuppliedEmail: text(80, { type: "email" }),
    SuppliedPhone: text(40),
    ...Object.fromEntries(["Status", "Origin", "Priority", "Reason", "Type"].map((name) => [name, text(255)])),
    Order__c: text(20),
    [EXTERNAL_ID]: text(255, { externalId: true, unique: true }),
  },
});

export function salesforceOrg() {
  const objects = schema();
  const records = { Account: [], Contact: [], Case: [] };

  function objectNamed(name) {
    const object = Object.keys(objects).find((one) => same(one, name));
    if (!object) throw refusal(400, "INVALID_TYPE", `sObject type '${name}' is not supported.`);
    return object;
  }

  function fieldNamed(object, name) {
    const field = Object.keys(objects[object]).find((one) => same(one, name));
    if (!field) throw refusal(400, "INVALID_FIELD", `No such column '${name}' on sobject of type ${object}`);
    return field;
  }

  /** The fields of a request's body, as they are stored. */
  function checked(object, body) {
    const entries = Object.entries(body).map(([name, value]) => {
      const field = fieldNamed(object, name);
      const { type, length, to, isFixed } = objects[object][field];
      const refuse = (code, message) => refusal(400, code, `${field}: ${message}`, [field]);
      if (isFixed) throw refuse("INVALID_FIELD_FOR_INSERT_UPDATE", "unable to create or update");
      if (value === null || value === "") return [field, null];
      if (typeof value === "object") throw refuse("JSON_PARSER_ERROR", "cannot deserialize");
      if (`${value}`.length > length) throw refuse("STRING_TOO_LONG", `data value too large (max length=${length})`);
      if (type === "email" && !/^[^\s@<>\\]+@[^\s@<>]+\.\w+$/.test(value)) throw refuse("INVALID_EMAIL_ADDRESS", value);
      if (to && !records[to].some(({ Id }) => Id === value)) throw refuse("MALFORMED_ID", `incorrect id: ${value}`);
      return [field, `${value}`.trim()];
    });
    return Object.fromEntries(entries);
  }

  function change(record, fields) {
    Object.assign(record, fields, { LastModifiedDate: new Date().toISOString() });
    if (record.CaseNumber) Object.assign(record, { IsClosed: record.Status === "Closed" }).versions.push(fields);
    return record;
  }

  /** A case keeps in `versions` the fields of each write. */
  function add(object, fields) {
    const number = records[object].length + 1;
    const Id = `${PREFIXES[object]}${`${number}`.padStart(12, "0")}AAA`;
    const own = object === "Case" && { CaseNumber: `${1000 + number}`.padStart(8, "0"), Status: "New", versions: [] };
    const record = change({ Id, OwnerId: RUN_AS, CreatedDate: new Date().toISOString(), ...own }, fields);
    records[object].push(record);
    return record;
  }

  /** A function that reads a field, or a parent's field such as `Account.Name`, in the shape of an answer. */
  function reader(object, path) {
    const [name, ...rest] = path.split(".");
    const field = fieldNamed(object, rest.length ? `${name}Id` : name);
    if (!rest.length) return (record) => ({ [field]: record[field] ?? null });
    const { to } = objects[object][field];
    const read = reader(to, rest.join("."));
    return (record) => {
      const parent = records[to].find(({ Id }) => Id === record[field]);
      return { [to]: parent ? { attributes: { type: to }, ...read(parent) } : null };
    };
  }

  function test(object, { all, any, field, values, isNegated = false }) {
    const parts = (all ?? any)?.map((part) => test(object, part));
    if (parts) return (record) => parts[all ? "every" : "some"]((holds) => holds(record));
    const name = fieldNamed(object, field);
    return (record) => values.some((value) => same(value === "" ? null : value, record[name] ?? null)) !== isNegated;
  }

  const casesOf = (query) => (contact) => {
    const found = select({ ...query, object: "Case" }, ({ ContactId }) => ContactId === contact.Id);
    return { Cases: found.totalSize ? found : null };
  };

  function select({ fields, where, order, limit, ...query }, keep = () => true) {
    const object = objectNamed(query.object);
    const names = fields.filter((field) => !field.object).map((field) => field.toLowerCase());
    if (new Set(names).size < names.length) throw refusal(400, "INVALID_FIELD", "duplicate field selected");
    const readers = fields.map((field) => (field.object ? casesOf(field) : reader(object, field)));
    const found = records[object].filter(keep).filter(test(object, where));
    const by = order && fieldNamed(object, order.field);
    if (by) found.sort((one, other) => `${one[by]}`.localeCompare(other[by]));
    if (order?.isDescending) found.reverse();
    const row = (record) => Object.assign({ attributes: { type: object } }, ...readers.map((read) => read(record)));
    const rows = found.slice(0, limit).map(row);
    return { totalSize: rows.length, done: true, records: rows };
  }

  function describe(object) {
    const fields = Object.entries(objects[object]).map(([name, { type, length = 0, isFixed, externalId, unique }]) => ({
      ...{ name, label: name.replace(/__c$/, "").replaceAll("_", " "), type, length },
      ...{ createable: !isFixed, updateable: !isFixed, externalId: Boolean(externalId), unique: Boolean(unique) },
    }));
    return { name: object, createable: true, updateable: true, fields };
  }

  return { objects, records, checked, change, add, select, describe };
}
