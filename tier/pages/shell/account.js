// The user's own settings, password, second factor and sessions.

import "../desk/load-styles.js";
import { listMentions } from "../desk/lists/mentions.js";
import { ask, dialog, form } from "../lib/dialog.js";
import { h, patch } from "../lib/dom.js";
import { field } from "../lib/form.js";
import { LANGUAGE_CHOICES } from "../lib/languages.js";
import { richControl } from "../lib/messages/rich-text.js";
import { profilePictureField } from "../lib/pictures/picker.js";
import { inBrowser } from "../lib/storage.js";
import { choices, dateTime, language, t } from "../lib/text.js";
import { button } from "../lib/ui.js";
import { readsConversations } from "./rights.js";
import { showSecondFactor } from "./second-factor/own.js";
import { call, command, desk, directory, socket, url } from "./session.js";
import { listShortcuts } from "./shortcuts.js";
import { enabledSounds, TUNES } from "./sounds.js";

/** Open conversations would wait for the grace time before others get them. */
export async function signOut() {
  const count = directory.agent ? await countWork() : 0;
  if (!count) return endSession(false);
  document.querySelector("dialog")?.close();
  await ask(t("sign_out"), {
    text: t("sign_out_text", { count }),
    fields: [field("hand_back", { type: "checkbox", hint: t("hand_back_hint") })],
    values: { hand_back: true },
    verb: t("sign_out"),
    action: (values) => endSession(values.hand_back),
  });
}

/** Also of a desk in another window. @returns {Promise<number>} */
const countWork = async () =>
  desk.status === "here" ? desk.work.length : (await call("conversations/inbox")).mine.length;

/** @param {boolean} handsBack */
async function endSession(handsBack) {
  if (handsBack) await call("me/hand-back");
  // A forced status must not prevent it.
  else if (desk.status === "here")
    await command("SetPresence", { intent: { unavailable: { reason: "away" } } }).catch(() => {});
  socket.close();
  await call("me/end-session").finally(() => location.assign("/"));
  sessionStorage.clear();
}

const changePassword = () =>
  ask(t("change_password"), {
    fields: [
      field("current_password", {
        name: "current",
        type: "password",
        required: true,
        autocomplete: "current-password",
      }),
      field("new_password", {
        name: "password",
        type: "password",
        required: true,
        autocomplete: "new-password",
        hint: t("password_hint"),
      }),
    ],
    action: (values) => call("me/password", values),
  });

/** @param {HTMLElement} element */
async function showSessions(element) {
  const { current, sessions } = await call("me/sessions");
  patch(
    element,
    sessions.map(({ id, browser, client, created_at }) =>
      h(
        "div",
        { class: "bar", key: id },
        h(
          "span",
          { class: "grow", title: browser },
          [browser.match(/Firefox|Chrome|Safari/)?.[0], client, dateTime(created_at)].filter(Boolean).join(" · "),
        ),
        id === current
          ? h("span", "tag", t("this_browser"))
          : button(t("end"), () => call("me/end-session", { id }).then(() => showSessions(element))),
      ),
    ),
  );
}

/** Browsers ask only within a click or key. */
async function allowNotifications() {
  const answer = await window.Notification?.requestPermission();
  if (answer !== "granted") throw new Error(t("notifications_refused"));
}

export async function openAccount() {
  const phoneSettings = directory.browser_phone?.is_available && (await import("../calls/phone/settings.js"));
  const hasPhoneField = directory.agent && directory.lines.length && !phoneSettings;
  const phone = hasPhoneField ? await import("../calls/agent-phone.js") : undefined;
  const sessions = h("div", "stack");
  const secondFactor = h("div", { class: "stack", tabindex: -1 });
  const preferences = form(
    {
      fields: [
        field("domain", {
          type: "select",
          choices: directory.domains.map(({ id, name }) => [id, name]),
          when: () => directory.domains.length > 1,
        }),
        ...(phone ? [phone.phoneField()] : []),
        field("language", { type: "select", choices: LANGUAGE_CHOICES }),
        field("theme", { type: "select", choices: choices("theme", ["", "light", "dark"]) }),
        profilePictureField(directory.picture),
        field("sounds", { type: "several", choices: choices("sound", Object.keys(TUNES)) }),
        field("notifications", {
          type: "checkbox",
          hint: t("notifications_hint"),
          when: () => "Notification" in window,
        }),
        field("opens_next_case", {
          type: "checkbox",
          hint: t("opens_next_case_hint"),
          when: () => Boolean(directory.agent),
        }),
        field("signature", {
          control: richControl,
          hint: t("signature_hint"),
          when: () => Boolean(directory.agent) && Object.values(directory.carriage).some((one) => one.has_letters),
        }),
      ],
      values: {
        domain: directory.domain.id,
        language,
        theme: inBrowser.get("theme"),
        sounds: enabledSounds(),
        notifications: inBrowser.get("notifies") && window.Notification?.permission === "granted",
        signature: directory.signature,
        opens_next_case: !inBrowser.get("stays_after_reply"),
        phone: directory.phone,
      },
      async action(values) {
        if (values.phone !== directory.phone) await phone?.savePhone(values.phone);
        if (values.notifications) await allowNotifications();
        inBrowser.set("notifies", values.notifications);
        if (values.signature !== directory.signature) await call("me/signature", { html: values.signature });
        if (values.new_picture !== undefined) await call("me/picture", { content: values.new_picture });
        inBrowser.set("stays_after_reply", !values.opens_next_case);
        inBrowser.set("theme", values.theme);
        inBrowser.set("sounds", values.sounds);
        // biome-ignore lint/suspicious/noDocumentCookie: not all browsers have the Cookie Store API
        document.cookie = `centralita_language=${values.language}; path=/; max-age=31536000; samesite=lax`;
        location.assign(url(`/${location.pathname.split("/")[1]}`, { domain: values.domain }));
      },
    },
    [button(t("sign_out"), signOut), button(t("change_password"), changePassword)],
  );
  preferences.classList.add("preferences");
  /** @param {() => unknown} open */
  const instead = (open) => () => {
    element.close();
    return open();
  };
  const element = dialog(
    directory.user.name,
    h(
      "div",
      "stack",
      h(
        "div",
        "tags",
        readsConversations() && button(t("mentions"), instead(listMentions)),
        phoneSettings && button(t("own_phone"), instead(phoneSettings.openPhoneSettings), { icon: "voice" }),
        readsConversations() &&
          button(
            t("own_notices"),
            instead(async () => (await import("../cases/preferences.js")).chooseNotices()),
            { icon: "email" },
          ),
        directory.agent &&
          button(
            t("own_absence"),
            instead(async () => (await import("../cases/preferences.js")).editAbsence()),
            { icon: "calendar" },
          ),
        button(t("shortcuts"), instead(listShortcuts)),
      ),
      preferences,
      h("h3", {}, t("second_factor_title")),
      secondFactor,
      h("h3", {}, t("sessions")),
      sessions,
    ),
  );
  await Promise.all([showSessions(sessions), showSecondFactor(secondFactor, () => showSessions(sessions))]);
}
