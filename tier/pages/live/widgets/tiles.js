// The widgets of one large figure. Each has the worst level among the queues.

import { h, patch } from "../../lib/dom.js";
import { number, span, t, word } from "../../lib/text.js";
import { LOOKS, levelTag } from "../alert-levels.js";
import { busiestChannel, isAvailable, spareCapacity, totalLoad } from "../state/aggregates.js";
import { recentService } from "../state/figures.js";
import { allows, NO_FILTER } from "../state/filtering.js";
import { worst } from "../state/levels.js";
import { loadsWithin, mainChannel } from "../state/queue-state.js";
import { commonTarget, mixedTarget, percent, pressable } from "../widget-parts.js";

/** @typedef {{figure: Child, level?: LiveLevel, remarks: Child[]}} Tile */

/** @param {(liveState: LiveState, controls?: LiveControls) => Tile} read @returns {LiveWidgetMaker<LiveSurface>} */
const tile =
  (read) =>
  ({ tools, body, controls }) =>
  (liveState) => {
    const { figure, level = 0, remarks } = read(liveState, controls);
    patch(tools, levelTag(level));
    patch(
      body,
      h("strong", `large ${LOOKS[level]}`, figure),
      remarks.map((remark) => remark && h("small", "clip", remark)),
    );
  };

export const waiting = tile(({ picture, filter, queues, now }) => {
  const { waiting, inInbox, queuedMs, inboxMs } = totalLoad(loadsWithin(picture, filter), now);
  return {
    figure: number(waiting),
    level: worst(queues.flatMap(({ levels }) => [levels.waiting, levels.queued, levels.inbox])),
    remarks: [
      !waiting && t("live_nobody_waits"),
      queuedMs != null && t("live_longest", { time: span(queuedMs, true) }),
      inInbox > 0 && t("live_in_inbox", { count: inInbox, time: span(inboxMs) }),
    ],
  };
});

export const service = tile(({ filter, queues }) => {
  const measured = queues.filter(({ targets }) => targets.length);
  if (!measured.length) return { figure: "–", remarks: [t("live_no_target")] };
  const recent = recentService(queues, filter.channel);
  const target = commonTarget(measured.flatMap(({ targets }) => targets));
  const targetRemark = target ? t("live_target_is", { target }) : mixedTarget(recent.target);
  const missed = measured.filter((one) => recentService([one], filter.channel).shortfall > 0);
  return {
    figure: h("span", { title: t("live_service_formula") }, percent(recent.level)),
    level: worst(measured.map(({ levels }) => levels.service)),
    remarks: [
      measured.length > 1 && (!target || missed.length)
        ? t("live_below_target", { count: missed.length, all: measured.length })
        : targetRemark,
      t("live_last_hour", { percent: percent(recentService(queues, filter.channel, 60).level) }),
    ],
  };
});

export const places = tile(({ picture, filter, queues }, controls) => {
  if (!picture.status.has_routing) return { figure: "–", remarks: [t("live_not_known")] };
  if (queues.length && queues.every(({ is_paused }) => is_paused))
    return { figure: "–", remarks: [t("live_no_offers")] };
  const touchpoints = [...picture.touchpoints.values()].filter(allows(filter));
  const loads = loadsWithin(picture, filter);
  const channel = mainChannel(filter, loads, touchpoints);
  const channelName = word("channel", channel);
  const isBusiest = !filter.channel && channel === busiestChannel(loads);
  const paused = new Set(queues.filter(({ is_paused }) => is_paused).map(({ id }) => id));
  const getsOffers = (/** @type {Api.LiveAgent} */ agent) =>
    !agent.queues.length || agent.queues.some((id) => !paused.has(id));
  const available = [...picture.agents.values()].filter(isAvailable).filter(allows(filter)).filter(getsOffers);
  const full = available.filter(({ load }) => load?.places[/** @type {Api.Channel} */ (channel)] === 0);
  const starved = queues.filter((one) => one.queued > 0 && one.is_open && one.places === 0);
  return {
    figure: [
      number(spareCapacity(available, channel)),
      " ",
      h("small", {}, isBusiest && controls ? t("live_busiest", { channel: channelName }) : channelName),
    ],
    level: starved.length ? 1 : 0,
    remarks: [
      t("live_available_full", { count: available.length, full: number(full.length) }),
      starved.length > 0 &&
        t(starved.length > 1 ? "live_no_capacity_in_many" : "live_no_capacity_in", {
          name: starved[0].name,
          count: starved.length - 1,
        }),
    ],
  };
});

export const unanswered = tile(({ picture, filter, queues, now }, controls) => {
  const { unanswered, heldUnanswered, replyMs } = totalLoad(loadsWithin(picture, filter), now);
  const { queue, channel } = filter;
  const lister = controls?.canList ? controls : undefined;
  const list = lister && (() => lister.list({ ...NO_FILTER, queue, channel, waiting: "1" }));
  return {
    figure: pressable(number(unanswered), list, t("live_list_them")),
    level: worst(queues.map(({ levels }) => levels.reply)),
    remarks: [
      t("live_with_agent", { count: heldUnanswered }),
      replyMs != null && t("live_longest_of_these", { time: span(replyMs, true) }),
    ],
  };
});
