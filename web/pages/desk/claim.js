// The sender whom a mail names and no server vouches for, until an agent confirms it.

import { h, patch } from "../lib/dom.js";
import { coalesce } from "../lib/net.js";
import { t } from "../lib/text.js";
import { attempt, button } from "../lib/ui.js";
import { nameOf } from "../shell/labels.js";
import { call, directory, unlessPassing } from "../shell/session.js";
import { hasLetters } from "./letters.js";

/** Shows above the thread. @param {string} conversation @param {import("./reader.js").Reader} reader */
export function claimNotice(conversation, reader) {
  const element = h("div", { role: "status" });
  let loadedFor = "";
  let mayConfirm = false;

  async function confirm() {
    await call("conversations/confirm", { conversation });
    await Promise.all([load(), reader.reloadContact()]);
  }

  const load = coalesce(async () => {
    const claim = await call("conversations/claim", { conversation });
    const who = claim && [claim.holder && [h("strong", {}, h("bdi", {}, nameOf(claim.holder))), " · "], claim.address];
    patch(
      element,
      who &&
        h(
          "p",
          "notice claim",
          h("span", {}, who, `: ${t("sender_unverified")}`),
          mayConfirm && button(t("confirm_sender"), confirm),
        ),
    );
  });

  reader.thread.element.before(element);
  return {
    refresh() {
      const one = reader.problem ? undefined : reader.news?.summary;
      const isMine = one?.owner === directory.agent;
      const state = one && hasLetters(one.touchpoint) ? `${one.root} ${one.name} ${isMine}` : "";
      mayConfirm = isMine;
      element.hidden = !state;
      if (state && state !== loadedFor) attempt(() => load().catch(unlessPassing));
      loadedFor = state;
    },
  };
}
