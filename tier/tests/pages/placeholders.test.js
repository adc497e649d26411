// The current and the released spellings of the placeholders that the pages fill in.

import assert from "node:assert/strict";
import { it } from "node:test";
import { fillContactLink, fillTemplate, knownValues, placeholdersIn } from "../../pages/lib/placeholders.js";

const KNOWN = knownValues({ agent: "Ana", contact: "Otto {agent.name}" }, [
  { name: "Site", channel: "chat" },
  { name: "Support", channel: "whatsapp", link: "https://wa.me/1" },
  { name: "Sales team", channel: "whatsapp", link: "https://wa.me/2" },
  { name: "Page", channel: "messenger", link: "https://m.me/3" },
]);
const filled = (text) => fillTemplate(text, ({ key, fallback }) => KNOWN.get(key) ?? fallback ?? `ask for ${key}`);

it("a reply template takes every spelling of a variable", () => {
  for (const [expected, ...spellings] of [
    ["Ana", "{agent.name}", "{ Agent.Name }", "{agent.name|us}", "{{agent}}", "{{ Agent }}"],
    ["Otto {agent.name}", "{contact.name}", "{{contact}}"],
    ["https://wa.me/1", "{link.whatsapp}", "{{whatsapp}}"],
    ["https://m.me/3", "{link.messenger}", "{{messenger}}"],
    ["https://wa.me/2", "{link.Sales team}", "{{link sales team}}"],
    ["ask for order", "{vars.order}", "{form.order}", "{data.Order}", "{{order}}"],
    ["soon", "{vars.day|soon}", "{ vars.day | soon }"],
    ["ask for yes|no", "{{yes|no}}"],
    ["{Ana}", "{{{agent}}}"],
  ]) {
    for (const spelling of spellings) {
      assert.equal(filled(spelling), expected, spelling);
      assert.equal(placeholdersIn(spelling).length, 1, spelling);
    }
  }
});

it("other braces in a reply template stay as they are", () => {
  for (const text of ["{order}", '{"a": 1}', "{example.com}", "{}", "{{", "{contact.name"]) {
    assert.equal(filled(text), text);
    assert.deepEqual(placeholdersIn(text), []);
  }
});

it("the link to customer records takes both spellings", () => {
  const addresses = [
    { kind: "id", normal: "H/1" },
    { kind: "email", normal: "otto@example.com" },
    { kind: "phone", normal: "+34600111222" },
  ];
  for (const pattern of ["/{contact.id}/{contact.email}/{contact.phone}", "/{id}/{email}/{phone}"]) {
    assert.equal(fillContactLink(pattern, addresses), "/H%2F1/otto%40example.com/%2B34600111222");
    assert.equal(fillContactLink(pattern, addresses.slice(1)), "");
  }
});
