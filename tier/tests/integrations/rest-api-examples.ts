// The tasks of docs/integrate/rest-api-examples.md in TypeScript, for a client from OpenAPI Generator's
// `typescript-fetch`. Each prints what its example in Python prints.

import * as api from "./centralita/index.js";

type Print = (line: string) => void;
type Page<Row> = { data: Row[]; nextCursor: string | null };

let savedCursor: string | undefined;

/** Yields the rows of all pages of a list. */
async function* each<Row>(read: (cursor?: string) => Promise<Page<Row>>) {
  let page = await read();
  yield* page.data;
  while (page.nextCursor) {
    page = await read(page.nextCursor);
    yield* page.data;
  }
}

/** The examples by their headings. */
export function examples(url: string, key: string, print: Print) {
  const settings = new api.Configuration({ basePath: `${url}/api/v1`, accessToken: key });
  const cases = new api.CasesApi(settings);
  const changes = new api.ChangesApi(settings);
  const configuration = new api.ConfigurationApi(settings);
  const contacts = new api.ContactsApi(settings);
  const conversations = new api.ConversationsApi(settings);
  const people = new api.PeopleApi(settings);
  const teams = new api.TeamsApi(settings);
  const uploads = new api.UploadsApi(settings);

  async function copyCustomer(externalId: string, name: string, email: string, plan: string) {
    const [found] = (await contacts.listContacts({ externalId })).data;
    if (found) return contacts.updateContact({ contactId: found.id, contactChanges: { name, fields: { plan } } });
    const addresses: api.NewAddress[] = [
      { kind: "external_id", value: externalId },
      { kind: "email", value: email },
    ];
    return contacts.createContact({ newContact: { name, addresses, fields: { plan } } });
  }

  return {
    async "Add a new colleague"() {
      const queueIds = [];
      for await (const queue of each((cursor) => configuration.listQueues({ cursor })))
        if (queue.name === "Support") queueIds.push(queue.id);
      const team = await teams.createTeam({ newTeam: { name: "Night shift" }, idempotencyKey: "team-night-shift" });
      const skills = [{ name: "Spanish", level: 3 }];
      const newPerson = { name: "Marta Vidal", email: "marta@example.com", teamId: team.id, queueIds, skills };
      const person = await people.createPerson({ newPerson, idempotencyKey: "employee-4711" });
      print(`${person.name} has joined ${team.name}`);
    },

    async "Copy a customer from your CRM"() {
      await copyCustomer("C-1001", "Ida Berg", "ida@example.com", "Basic");
      const contact = await copyCustomer("C-1001", "Ida Berg", "ida@example.com", "Premium");
      print(`${contact.name} has the plan ${contact.fields?.plan}`);
    },

    async "Archive transcripts"() {
      for (let hasMore = true; hasMore; ) {
        const page = await changes.listChanges({ cursor: savedCursor });
        for (const { id, conversation } of page.data) {
          if (conversation?.state !== "ended") continue;
          for await (const message of each((cursor) => conversations.listMessages({ conversationId: id, cursor })))
            if (message.kind === "message")
              print(`${id} ${message.sentAt.toISOString().replace("T", " ")} ${message.author}: ${message.text}`);
        }
        [savedCursor, hasMore] = [page.nextCursor, page.hasMore];
      }
    },

    async "Tell waiting customers of an outage"() {
      const text = "Our shop is down. We expect it back within an hour.";
      const newMessage: api.NewMessage = { kind: "message", authorName: "Service status", text };
      const tagged = each((cursor) => conversations.listConversations({ tag: "outage", cursor }));
      for await (const { id, state, caseId } of tagged) {
        if (state !== "waiting" || !caseId) continue;
        await conversations.createMessage({ conversationId: id, newMessage, idempotencyKey: `outage-17-${id}` });
        const { number, priority } = await cases.updateCase({ caseId, caseChanges: { priority: 5 } });
        print(`Case ${number} now has priority ${priority}`);
      }
    },

    async "Open a case with a file"() {
      let touchpointId = "";
      for await (const { id, channel } of each((cursor) => configuration.listTouchpoints({ cursor })))
        if (channel === "email") touchpointId ||= id;
      const file = await uploads.uploadFile({ name: "order.txt", body: new Blob(["Order 1017: a bell"]) });
      const customer = { customerEmail: "leo@example.com", customerName: "Leo Marsh" };
      const request = { subject: "Broken bell", text: "My bell arrived broken.", fileIds: [file.id] };
      const caseOpening = { touchpointId, ...customer, ...request };
      print(`Opened case ${(await cases.createCase({ caseOpening, idempotencyKey: crypto.randomUUID() })).number}`);
    },

    async "Erase a customer"() {
      for await (const { id, name } of each((cursor) => contacts.listContacts({ email: "ida@example.com", cursor }))) {
        await contacts.eraseContact({ contactId: id });
        print(`Erased ${name}`);
      }
    },
  };
}
