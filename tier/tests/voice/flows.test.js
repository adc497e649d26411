// Spoken flows: menus, secrets, the link to WhatsApp, and voicemail.

import assert from "node:assert/strict";
import { createServer } from "node:http";
import { json } from "node:stream/consumers";
import { after, afterEach, before, describe, it } from "node:test";
import { labelled, panel, saved, step as stepInDiagram } from "../flows/editor.js";
import { assertAccessible, closePages, idle, log, needsBrowser, press, see } from "../harness/browser/chromium.js";
import { company, setUp } from "../harness/company.js";
import { example } from "../harness/example.js";
import { assign, flowOf, pathOf, publish, say, step } from "../harness/flows.js";
import { whatsappLine } from "../harness/messaging/meta.js";
import { smsLine } from "../harness/messaging/twilio.js";
import { cleanUp, listen, serve, until } from "../harness/processes.js";
import { AT_LOOPBACK, agentAt, audioLine, hasCalls, PATIENT, silentDesk } from "../harness/voice/company.js";
import { needsPhones } from "../harness/voice/namespace.js";
import { startPbx } from "../harness/voice/pbx.js";
import { hearEachOther, phone } from "../harness/voice/phones.js";
import { connectSpeech, speechServer, uploadPrompt } from "../harness/voice/speech-server.js";
import {
  ask,
  bye,
  centre,
  dial,
  firstCall,
  hasRecorded,
  lineWith,
  menu,
  runOf,
  TONES,
  voicemail,
} from "../harness/voice/spoken-flows.js";
import { commandWith, emptyWorkspace, secretsFor } from "../integrations/configuration-files.js";
import { newKey } from "../integrations/rest-api.js";

const [LONG_MENU_HZ, FAREWELL_HZ] = [1600, 1750];

describe("spoken flows", needsPhones(), () => {
  let [server, account, pbx, speech, ana, rosa] = [];

  before(async () => {
    [server, pbx, speech] = await Promise.all([
      serve({ args: AT_LOOPBACK }),
      startPbx(),
      speechServer({ tones: TONES }),
    ]);
    account = await setUp(server.web, await server.link());
    [ana, rosa] = await Promise.all(["201", "+34600111222"].map((number) => phone(number)));
  });
  afterEach(() => Promise.all([ana.hangUp(), rosa.hangUp(), closePages()]));
  after(cleanUp);

  it("plays the example's menu in an installation that has only its exported files", async () => {
    const source = await example();
    const exported = await commandWith(source.web, (await newKey(source.web, source)).secret).export();
    await source.server.stop();
    const { domain, admin, config } = await emptyWorkspace(account);
    await config.succeed(["config", "apply", exported], secretsFor(exported));

    const { id: flow } = (await admin.call("flows")).find(({ name }) => name === "Shop phone");
    const { id: support } = (await admin.call("Admin/ListQueues")).queues.find(
      (one) => one.settings.name === "Support",
    );
    const copy = { ...(await company(account, PATIENT)), domain, admin, support };
    const line = await audioLine(copy, pbx, { flow });
    const heard = await dial(rosa, line);
    await until(() => heard().length > 0);
    await rosa.press("1");
    assert.equal(pathOf(await runOf(copy)), "Welcome>next Which number>otherwise Main menu>Agent Support");
  });

  it("makes audio when a line gets a flow, and at each publication, also for sub-flows and translations", async () => {
    const firm = await centre(account, speech);
    const earlier = speech.requests.length;
    const wasMade = (text) => JSON.stringify(speech.requests.slice(earlier)).includes(text);
    const inner = (text, more) => flowOf([step("end", "close", { text, ...more })], { name: "Inner" });
    const id = await publish(firm, inner("First words"));
    await publish(firm, inner("Second words"), id);
    const flow = await publish(firm, flowOf([step("inner", "sub_flow", { flow: "Inner" }, { done: "bye" }), bye]));
    assert.equal(speech.requests.length, earlier, "a written flow needs no audio");

    await audioLine(firm, pbx, { flow });
    assert.deepEqual(["First words", "Second words", "Goodbye"].map(wasMade), [false, true, true]);
    await publish(firm, inner("Third words", { translations: { es: { text: "Otras palabras" } } }), id);
    await firm.admin.call("flows/go-back", { id, number: 1 });
    assert.deepEqual(["First words", "Third words", "Otras palabras"].map(wasMade), [true, true, true]);
  });

  it("names the steps without audio, and their questions take the error exit", async () => {
    const firm = await company(account, PATIENT);
    const flow = flowOf([say("hi", "Welcome", "menu"), menu({}, { error: "bye" }), step("bye", "close")]);
    const line = await audioLine(firm, pbx, { flow: await publish(firm, flow) });
    const { notes } = await firm.admin.call("flows/check", { flow });
    assert.deepEqual(
      notes.map((note) => `${note.step} ${note.on_call}`),
      ["hi lacks_audio", "menu lacks_audio"],
    );
    const { problems } = await firm.admin.call("flows/check", { flow: flowOf([{ ...bye, prompt: "Typo" }]) });
    assert.deepEqual(problems, [{ step: "bye", code: "unknown_prompt", name: "Typo" }]);
    rosa.dial(line.user);
    assert.equal(pathOf(await runOf(firm)), "hi>next menu>error bye");
  });

  it("gives a caller who presses nothing to an agent", async () => {
    const firm = await centre(account, speech);
    await silentDesk(await agentAt(firm, "Ana", ana.number, [firm.support]));
    const steps = [say("hi", "Welcome", "menu"), menu({ key_wait_s: 1, tries: 1 }), step("bye", "close")];
    const heard = await dial(rosa, await lineWith(firm, pbx, steps));
    await ana.rings();
    assert.deepEqual(heard(), [TONES.Welcome, TONES["What do you need"]]);
    assert.equal(pathOf(await runOf(firm)), "hi>next menu>timeout bye");
    await ana.answer();
    await hearEachOther(ana, rosa);
  });

  it("stops a prompt at a key, repeats it after a wrong one, and sends the link to WhatsApp", async () => {
    const firm = await centre(account, speech);
    const sms = await smsLine(firm, { name: "Texts" });
    const whatsapp = await whatsappLine(firm, { name: "Green" });
    await uploadPrompt(firm.admin, { name: "Menu", hz: LONG_MENU_HZ, seconds: 90 });
    await uploadPrompt(firm.admin, { name: "Sent", hz: FAREWELL_HZ });
    const line = await lineWith(firm, pbx, [
      // The wait is shorter than the prompt, and must not run out during it.
      menu({ prompt: "Menu", retry: "Not that key", tries: 2, key_wait_s: 1 }, { Help: "link" }),
      step("link", "send_link", { sender: "Texts", text: "Write to us:", leads_to: "Green", farewell: "Sent" }),
      bye,
    ]);
    const heard = await dial(rosa, line);
    await rosa.hearsOnly(LONG_MENU_HZ);
    rosa.press("7");
    await until(() => heard().includes(TONES["Not that key"]));
    await rosa.hearsOnly(LONG_MENU_HZ);
    rosa.press("2");
    await rosa.isIdle();
    assert.deepEqual(heard(), [LONG_MENU_HZ, TONES["Not that key"], FAREWELL_HZ]);
    const { to, text } = await until(() => sms.sent[0]);
    assert.deepEqual([to, text], [rosa.number, `Write to us: https://wa.me/${whatsapp.number.slice(1)}`]);
    await hasCalls(firm, "text_sent by system");
  });

  it("gives secret keys to a look-up and to nothing else", async () => {
    const [firm, pin, bodies] = [await centre(account, speech), "73915408", []];
    const bank = createServer(async (request, response) => {
      bodies.push(await json(request));
      response.end(JSON.stringify(bodies.at(-1)));
    });
    const address = `http://127.0.0.1:${await listen(bank)}`;
    const lookUp = { address, method: "post", body: { pin: "{vars.pin}" }, save: { echo: "pin" }, timeout_s: 10 };
    const desk = await silentDesk(await agentAt(firm, "Ana", ana.number, [firm.billing]));
    const line = await lineWith(firm, pbx, [
      ask("pin", { is_secret: true }, { answered: "bank" }),
      step("bank", "look_up", lookUp, { found: "agents", refused: "bye" }),
      assign("agents", "Billing"),
      bye,
    ]);
    const heard = await dial(rosa, line);
    await until(() => heard().length > 0);
    rosa.press(`${pin}#`);
    await ana.answer();
    await until(() => desk.threads[0]?.messages.length);
    const run = await runOf(firm);
    assert.deepEqual([bodies, run.variables, ana.keys], [[{ pin }], { pin: "••••", echo: "••••" }, []]);
    assert.doesNotMatch(JSON.stringify([run, desk, server.output, ana.trace()]), new RegExp(pin));
  });

  it("gets audio after a warning, and its voicemail is played and called back", needsBrowser, async () => {
    const firm = await company(account, PATIENT);
    const line = await lineWith(firm, pbx, [menu({}, { Help: "box" }), voicemail(), bye]);
    await uploadPrompt(firm.admin, { name: "Menu", hz: LONG_MENU_HZ });
    const editor = await firm.admin.page(`/admin/touchpoints/${line.touchpoint}/install`);
    await see(editor, "Agents need a headset");
    await see(editor, /Callers will not hear these steps.*: menu, box, bye\./);
    await editor.getByRole("link", { name: "Open the flow" }).click();
    await press(editor, /^Problems/);
    await see(editor, "A text of this step has no audio");
    await idle(editor);
    assert.equal(await editor.getByText("No problems").count(), 0);

    await connectSpeech(firm.admin, speech.address);
    await stepInDiagram(editor, "menu").click();
    await labelled(editor, "Keys on calls").fill("1 9");
    await labelled(editor, "Audio on calls").selectOption("Menu");
    await assertAccessible(editor);
    await press(editor, "Test");
    await press(editor, "Test settings");
    await labelled(editor, "Channel").selectOption("voice");
    await press(panel(editor), "Back to the test");
    await labelled(editor, "Type the caller’s keys").fill("9");
    await press(editor, "Send");
    await see(log(editor), "Voicemail left: Billing");
    await assertAccessible(editor);
    await line.save({ flow: await publish(firm, { ...(await saved(firm, editor)), name: "Published" }) });

    const agent = await agentAt(firm, "Ana", ana.number, [firm.billing, firm.support]);
    const page = await agent.page("/desk");
    const heard = await dial(rosa, line);
    await until(() => heard().includes(LONG_MENU_HZ));
    rosa.press("9");
    const { id } = await firstCall(firm);
    await hasRecorded(firm, id);
    await rosa.hangUp();
    await hasCalls(firm, "voicemail by customer");
    await page.getByRole("listbox", { name: "Inbox" }).getByText("Voicemail", { exact: true }).waitFor();
    await press(page, /^Take the next/);
    await page.getByRole("button", { name: /^Play/ }).waitFor();
    await assertAccessible(page);
    assert.equal((await firm.admin.call("cases/get", { id })).owner, agent.agent);
    const colleague = await firm.agent("Ben", [firm.billing]);
    assert.deepEqual(await colleague.call("cases/take-next"), { id: "", to_call_back: null });
    await assert.rejects(colleague.call("cases/take", { id }), { code: "case_is_reserved" });
    await press(page, "Call back");
    await ana.answer();
    await rosa.answer();
    await hasCalls(firm, "voicemail by customer", "talking");
    await rosa.hangUp();
    await until(async () => (await firm.admin.call("cases/get", { id })).state === "solved");
  });
});
