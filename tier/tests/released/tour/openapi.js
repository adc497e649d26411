// The REST API as its OpenAPI file describes it. Generated clients have the names of its operations and schemas.

/** The one schema that was renamed, because OpenAPI Generator's clients have a class with its released name. */
const releasedName = (name) => (name === "WorkspaceConfiguration" ? "Configuration" : name);
const nameOf = (reference) => releasedName(reference.split("/").at(-1));

/** Notes a schema's types, choices and fields. A field of an answer must stay present, and one of a request optional. */
function noteSchema(facts, place, schema, isRequest) {
  if (schema.$ref) facts.add(`${place} is a ${nameOf(schema.$ref)}`);
  const types = [schema.type ?? []].flat();
  for (const type of types) facts.add(`${place} may be of the type ${type}`);
  if (!isRequest && types.length) facts.atMost(`${place} has the types`, types);
  if (schema.format) facts.add(`${place} has the format ${schema.format}`);
  for (const choice of [schema.enum ?? schema.const ?? []].flat()) facts.add(`${place} may be "${choice}"`);
  for (const variant of [...(schema.anyOf ?? []), ...(schema.oneOf ?? [])])
    noteSchema(facts, place, variant, isRequest);
  if (schema.items) noteSchema(facts, `${place}[]`, schema.items, isRequest);
  if (schema.additionalProperties) noteSchema(facts, `${place}.KEY`, schema.additionalProperties, isRequest);
  if (!schema.properties) return;

  const required = schema.required ?? [];
  if (isRequest) facts.atMost(`${place} requires`, required);
  else for (const name of required) facts.add(`${place}.${name} is always present`);
  for (const [name, field] of Object.entries(schema.properties)) {
    facts.add(`${place}.${name} is a field`);
    noteSchema(facts, `${place}.${name}`, field, isRequest);
  }
}

function noteResponse(facts, place, { $ref, content = {}, headers = {} }) {
  facts.add($ref ? `${place} is ${nameOf($ref)}` : place);
  for (const name of Object.keys(headers)) facts.add(`${place} has the header ${name}`);
  for (const [type, { schema = {} }] of Object.entries(content)) noteSchema(facts, `${place} ${type}`, schema, false);
}

function noteOperation(facts, route, { operationId: id, parameters, requestBody, responses, "x-rights": rights }) {
  facts.add(`${id} is ${route}`);
  for (const right of rights.any_of ?? []) facts.add(`${id} admits the right ${right}`);
  if (!rights.any_of?.length) facts.atMost(`${id} needs the rights`, rights.all_of ?? []);
  for (const { name, in: part, schema } of parameters) noteSchema(facts, `${id} ${part} ${name}`, schema, true);
  const required = parameters.filter(({ required }) => required).map(({ name }) => name);
  facts.atMost(`${id} requires the parameters`, required);
  for (const { schema } of Object.values(requestBody?.content ?? {})) noteSchema(facts, `${id} body`, schema, true);
  for (const [status, response] of Object.entries(responses))
    if (status < 300) noteResponse(facts, `${id} ${status}`, response);
}

/** The names of the schemas that a part of the file refers to, also through other schemas. */
function schemasIn(part, schemas, found = new Set()) {
  for (const [, name] of JSON.stringify(part).matchAll(/"#\/components\/schemas\/(.+?)"/g))
    if (!found.has(name)) schemasIn(schemas[name], schemas, found.add(name));
  return found;
}

export function noteOpenApi({ servers, paths, components: { schemas, responses } }, facts) {
  const [inputs, outputs] = [[], [responses]];
  for (const [path, methods] of Object.entries(paths))
    for (const [method, operation] of Object.entries(methods)) {
      noteOperation(facts, `${method.toUpperCase()} ${servers[0].url}${path}`, operation);
      inputs.push(operation.parameters, operation.requestBody);
      outputs.push(operation.responses);
    }
  for (const [name, response] of Object.entries(responses)) {
    noteResponse(facts, name, response);
    for (const [, code] of response.description.matchAll(/`(\w+)`: /g)) facts.add(`${name} may have the code ${code}`);
  }
  for (const name of schemasIn(inputs, schemas)) noteSchema(facts, releasedName(name), schemas[name], true);
  for (const name of schemasIn(outputs, schemas)) noteSchema(facts, releasedName(name), schemas[name], false);
}
