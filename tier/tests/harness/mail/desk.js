// An agent's desk with a mailbox, and the editor of its e-mails.

import { log, press } from "../browser/chromium.js";
import { company } from "../company.js";
import { mailServer } from "./servers.js";

export const body = (page) => page.getByRole("textbox", { name: "E-mail body" });
export const line = (page, name) => page.locator(".email-editor").getByLabel(name, { exact: true });
export const heading = (page) =>
  Promise.all(["To", "Cc", "Bcc", "Subject"].map((name) => line(page, name).inputValue()));
export const mailWith = (page, text) => log(page).locator(".message", { hasText: text }).last();
export const typeAll = async (page, ...parts) => {
  for (const part of parts)
    await (/^(Control|Enter|Shift\+|Alt\+|Arrow|Escape|Tab$)/.test(part)
      ? page.keyboard.press(part)
      : page.keyboard.type(part));
};

/** Each value is a text of that type, but an image's is base64. */
export const paste = (field, data) =>
  field.evaluate((element, data) => {
    const clipboardData = new DataTransfer();
    for (const [type, value] of Object.entries(data)) {
      if (type.startsWith("text/")) clipboardData.setData(type, value);
      else
        clipboardData.items.add(
          new File([Uint8Array.from(atob(value), (one) => one.charCodeAt(0))], "image.png", { type }),
        );
    }
    element.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  }, data);

/** Chromium's own editing tries styles on the way, which the page's policy stops. All else still fails the test. */
export function allowEditing(page) {
  const [report] = page.context().listeners("console");
  page.context().off("console", report);
  page.context().on("console", (line) => line.text().startsWith("Applying inline style") || report(line));
  return page;
}

export async function deskWithMailbox(account, settings) {
  const [firm, mail] = [await company(account), await mailServer()];
  await mail.touchpoint(firm, settings);
  const agent = await firm.agent("Eva");
  return { firm, mail, agent, page: allowEditing(await agent.page()) };
}

export async function receive({ mail, page }, letter) {
  const [id] = await mail.send(letter);
  await press(page, "Accept");
  await body(page).waitFor();
  return id;
}

/** Sends the draft without the time to undo. The second press of the keys is "Send now". */
export const sendNow = (page) => typeAll(page, "Control+Enter", "Control+Enter");
