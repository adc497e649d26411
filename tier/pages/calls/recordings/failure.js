// Says why a speech server has not transcribed a recording.

import { failureText as ofModelServer } from "../../knowledge/settings/requests.js";
import { addTexts } from "../../lib/text.js";

/** Its texts are loaded only once they are needed. @param {Api.BotFailure | null} failure */
export async function failureText(failure) {
  if (!failure) return "";
  await addTexts("knowledge/settings", "flows/bots");
  return ofModelServer(failure);
}
