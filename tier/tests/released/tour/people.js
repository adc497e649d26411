// The tour's part about people and imports.

const FILES = {
  people: "name,email,role,queues\nIris Vega,iris@example.com,agent,Support\n",
  contacts: "name,email,phone,id,field:Plan\nLeo Mas,leo@example.com,+34600111555,customer 20,Gold\n",
  templates: "name,text\nWelcome,Hello {{contact}}\n",
};

export async function people({ firm, admin }) {
  const user = { name: "Ben Ode", email: "ben@example.com", role: "agent" };
  const desk = { name: "Ben", queues: [firm.support], channels: ["chat"], skills: [{ name: "french", level: 2 }] };
  const { id } = await admin.call("people/save", { user, desk, language: "es", phone: "202" });
  const filter = { search: "ben", queue: firm.support, order: "name" };
  await admin.settled("people", { filter }, ({ rows }) => rows.length);
  const [{ agent }] = (await admin.call("people", { filter, page: 0 })).rows;
  await admin.call("people/names", filter);
  await admin.call("people/get", { id });
  const [people, queues] = [[id], [firm.billing]];
  for (const verb of ["join", "leave"]) await admin.call(`people/${verb}`, { people, queues });
  for (const verb of ["join", "leave"]) await admin.call(`agents/${verb}`, { agent, queues });
  for (const verb of ["invite", "reset"]) await admin.call(`people/${verb}`, { people, language: "en" });
  await admin.call("people/set-role", { people, role: "supervisor" });
  for (const verb of ["disable", "enable"]) await admin.call(`people/${verb}`, { people });
  await admin.call("people/delete", { id: agent });
  await admin.call("queues/add", { names: ["Returns"] });
  await admin.call("first-steps");
}

export async function imports({ admin }) {
  for (const [kind, content] of Object.entries(FILES)) {
    const slice = {
      kind,
      name: "file.csv",
      size: content.length,
      data: btoa(content),
      options: { create_queues: true },
    };
    await admin.call("imports/preview", slice);
    await admin.call("imports/apply", slice);
  }
}
