// The texts of the flow editor for lines that carry audio.

export const flows = {
  "kind.voicemail": "Voicemail",
  "about_kind.voicemail": "Records the caller’s message and leaves it as a case for a queue.",
  "begin.phone_menu": "A spoken menu with voicemail (calls)",
  "about_begin.phone_menu":
    "Callers press a key to choose a queue. Outside opening hours, they leave a message. You need a speech server, or a prompt for each of its two texts.",
  "starter.phone_menu_text": "Thank you for calling.",
  "starter.closed_voicemail_text": "We are closed at the moment. Please leave a message after the tone.",
  "starter.voicemail_text": "Please leave a message after the tone. When you have finished, hang up.",
  voicemail_text_hint: "The caller hears this before the beep.",
  voicemail_queue_hint: "Its agents can listen to the message and call back.",
  max_s: "Longest message",
  max_s_hint: "Up to 5 minutes. The caller can finish earlier by pressing # or hanging up.",
  needs_audio: "This step needs a voice touchpoint that carries audio:",
  prompt: "Audio on calls",
  no_prompt: "Speak the text",
  farewell: "Prompt before hanging up",
  no_farewell: "None",
  keys: "Keys on calls",
  choice_keys_hint:
    "One for each choice, such as 1 2 0. Leave empty to count from 1. The choices are read out unless the text explains the keys.",
  digits: "Number of digits on calls",
  digits_hint: "Leave empty for any length. The caller then finishes with # or a pause.",
  key_wait_s: "Seconds to wait for a key",
  key_wait_hint: "Counted from the end of the audio, and from each key. On calls, this replaces the timeout.",
  is_secret: "Keep the answer secret",
  is_secret_hint:
    "For a PIN or a card number. Only a look-up’s headers and body can use it. Written channels take the “Error” exit.",
  has_audio: "The line carries audio",
  caller_hears: "The caller hears",
  plays_prompt: "The caller hears the prompt",
  press_as_caller: "Type the caller’s keys",
  press_nothing: "Press nothing",
  "input.keys": "Presses {keys}",
  "awaited.keys": "waiting for keys",
  "run_ending.voicemail": "Voicemail left",
  silent_steps:
    "Callers will not hear these steps, or parts of them: {steps}. The flow’s “Problems” tab has the reasons.",
  open_silent_flow: "Open the flow",
  "on_call.needs_words":
    "Calls take the “Error” exit here. With keys, a caller can give only a choice, a number, a code or a phone number.",
  "on_call.has_placeholder":
    "Callers will not hear this step, because variables cannot be spoken. Give each variable a default, or choose a prompt.",
  "on_call.lacks_audio":
    "A text of this step has no audio, so callers will not hear it. Choose a prompt, or connect a speech server and publish again. The message after an invalid answer needs its own prompt with the same words, or can be left empty.",
  "fault.unknown_prompt": "There is no prompt “{name}”. Add it, or choose another.",
  "fault.bad_keys": "Give each choice a key of its own. Use digits, * or #, as in 1 2 0.",
  "fault.secret_needs_code": "Only a code can be secret. Change the kind of answer.",
  "fault.secret_variable": "The variable “{name}” is secret. Use it only in the headers or the body of a look-up.",
};
