// The test of a touchpoint or phone line.

import { patch } from "../../lib/dom.js";
import { t } from "../../lib/text.js";
import { button } from "../../lib/ui.js";
import { call } from "../../shell/session.js";
import { touchpointErrorTexts } from "./error-texts.js";
import { testReport } from "./test-report.js";

/**
 * Tests, and shows the report. Only its Subscribe button changes anything at the provider.
 * @param {Api.TouchpointView} config @param {Element} area @param {() => unknown} [onTested]
 */
export function testTouchpoint(config, area, onTested) {
  /** @param {boolean} subscribe @returns {Promise<import("./test-report.js").Outcome>} */
  async function run(subscribe) {
    patch(area, t("testing"));
    const request = { touchpoint: config.touchpoint, subscribe };
    const outcome = await call("entrances/test", request).finally(() => patch(area));
    const more = outcome.failure?.cause === "not_subscribed" && button(t("subscribe_webhooks"), () => run(true));
    patch(area, testReport(outcome, touchpointErrorTexts(config), { more }));
    await onTested?.();
    return outcome;
  }
  return run(false);
}
