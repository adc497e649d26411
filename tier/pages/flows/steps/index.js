// The kinds of steps, in the order in which the editor offers them. See docs/contribute/flow-steps.md.

import { actionStep } from "./action.js";
import { assignStep } from "./assign.js";
import { botStep } from "./bot.js";
import { callbackStep } from "./callback.js";
import { closeStep } from "./close.js";
import { conditionStep } from "./condition.js";
import { forwardStep } from "./forward.js";
import { hoursStep } from "./hours.js";
import { lookUpStep } from "./look-up.js";
import { messageStep } from "./message.js";
import { questionStep } from "./question.js";
import { returnStep } from "./return.js";
import { sendLinkStep } from "./send-link.js";
import { sendTemplateStep } from "./send-template.js";
import { setStep } from "./set.js";
import { splitStep } from "./split.js";
import { subFlowStep } from "./sub-flow.js";
import { voicemailStep } from "./voicemail.js";
import { waitStep } from "./wait.js";

/** @type {{[Kind in Step["kind"]]: import("./definition.js").StepDefinition<Kind>}} */
export const STEPS = {
  message: messageStep,
  send_template: sendTemplateStep,
  question: questionStep,
  assign: assignStep,
  condition: conditionStep,
  hours: hoursStep,
  bot: botStep,
  look_up: lookUpStep,
  set: setStep,
  split: splitStep,
  wait: waitStep,
  sub_flow: subFlowStep,
  return: returnStep,
  send_link: sendLinkStep,
  callback: callbackStep,
  voicemail: voicemailStep,
  forward: forwardStep,
  close: closeStep,
  action: actionStep,
};
