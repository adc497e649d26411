// A large centre's queues and people, made through the tier's own calls.

const GIVEN =
  "Ana Ben Carla Diego Émile Fátima Gus Hana Iván Julia Kofi Lena Marc Nuria Omar Pia Quim Rosa Sam Tere".split(" ");
const FAMILY = "Ruiz Okafor Núñez Smith Rossi Tanaka Weber Costa Haddad Novak Berg Silva Dubois".split(" ");
const TOPICS = "Orders Returns Repairs Invoices Rentals Trade".split(" ");
const AT_ONCE = 16;

/** Runs `work` on each item, a few at a time. */
export async function eachOf(items, work) {
  const rest = items.entries();
  const worker = async () => {
    for (const [at, item] of rest) await work(item, at);
  };
  await Promise.all(Array.from({ length: AT_ONCE }, worker));
}

/** Adds queues named such as "Orders 3", and returns their ids by name. */
export async function addQueues(admin, count) {
  const names = Array.from(
    { length: count },
    (_, at) => `${TOPICS[at % TOPICS.length]} ${Math.floor(at / TOPICS.length) + 1}`,
  );
  await admin.call("queues/add", { names });
  const { queues } = await admin.call("Admin/ListQueues", { limit: 1000 });
  return new Map(queues.map(({ id, settings }) => [settings.name, id]));
}

/** Adds people who have never signed in. `queuesOf` gives the queues of the person with a number. */
export async function addPeople(admin, count, queuesOf = () => []) {
  const site = `${crypto.randomUUID().slice(0, 8)}.example`;
  const people = Array.from({ length: count }, (_, at) => ({
    name: `${GIVEN[at % GIVEN.length]} ${FAMILY[at % FAMILY.length]} ${at + 1}`,
    email: `p${at + 1}@${site}`,
    queues: queuesOf(at),
  }));
  await eachOf(people, async (person) => {
    const { name, email, queues } = person;
    // A save that names its agent need not look through all others for a vacant one.
    const { id: agent } = await admin.call("Admin/CreateAgent", { settings: { name, queues } });
    person.id = (await admin.call("people/save", { user: { name, email }, agent, desk: { name, queues } })).id;
  });
  return people;
}
