// The picture of a recording's player. Both sides speak the example's prompts, so that the waveforms look like speech.

import { button, fill, press, see } from "../../harness/browser/chromium.js";

/** Replaces the page's microphone, and returns a function that speaks a prompt into it. */
async function giveVoice(page) {
  const microphone = await page.evaluateHandle(() => {
    const destination = new AudioContext().createMediaStreamDestination();
    navigator.mediaDevices.getUserMedia = async () => destination.stream.clone();
    return destination;
  });
  return (name) => microphone.evaluate(speak, name);
}

/** Runs in the page. */
async function speak(microphone, name) {
  const call = async (path, input) =>
    (await fetch(`/api/${path}?domain=dom_1`, { method: "POST", body: JSON.stringify(input) })).json();
  const { prompts } = await call("prompts/list", {});
  const { content } = await call("prompts/audio", { id: prompts.find((prompt) => prompt.name === name).id });
  const file = Uint8Array.from(atob(content), (byte) => byte.charCodeAt(0));
  const { context } = microphone;
  const source = new AudioBufferSourceNode(context, { buffer: await context.decodeAudioData(file.buffer) });
  source.connect(microphone);
  source.start();
  await new Promise((resolve) => source.addEventListener("ended", resolve));
}

async function recordCall(desk) {
  const phone = await desk.context().newPage();
  await phone.goto("/try/call");
  const agentSays = await giveVoice(desk);
  const customerSays = await giveVoice(phone);
  await press(phone, "Call the shop");
  await press(phone, "1");
  await press(desk, "Answer");
  await button(desk, "Pause recording").waitFor();
  await agentSays("Welcome");
  await customerSays("Main menu");
  await agentSays("Please wait");
  await customerSays("Link notice");
  await agentSays("Voicemail greeting");
  await press(desk, "Hang up");
  await phone.close();
}

/** @type {Record<string, import("../main.js").Picture>} */
export const RECORDING = {
  recording: {
    path: "/desk",
    size: { width: 1200, height: 600 },
    async steps(page) {
      await recordCall(page);
      const inHistory = page.url().replace("/desk/", "/history/");
      await fill(page, { Disposition: "Solved" });
      await press(page, "Finish wrap-up");
      await button(page, "Finish wrap-up").waitFor({ state: "hidden" });
      await page.goto(inHistory);
      await see(page.locator(".recording-player"), "Customer");
    },
  },
};
