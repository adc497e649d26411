// The images of a conversation at the size of the window, or larger.

import "../load-styles.js";
import { dialog } from "../../lib/dialog.js";
import { h } from "../../lib/dom.js";
import { icon } from "../../lib/icons.js";
import { t } from "../../lib/text.js";
import { button } from "../../lib/ui.js";

/** @typedef {{name: string, source: string}} Picture */

const ZOOM_STEP = 1.5;
const STEPS_MAX = 6;

/** Unlike other buttons, it takes every click of a quick series. @param {import("../../lib/icons.js").Icon} sign @param {string} label @param {() => void} onclick */
const tool = (sign, label, onclick) =>
  Object.assign(
    button(label, () => {}, { icon: sign, look: "icon" }),
    { onclick },
  );

/** @param {Picture[]} pictures @param {number} first */
export function viewImages(pictures, first) {
  let at = first;
  let steps = 0;
  let fittedWidth = 0;
  const image = h("img", { draggable: "false", ondblclick: () => zoom(steps ? 0 : 2), onpointermove: drag });
  const frame = h("div", { class: "frame", tabindex: 0, role: "group", "aria-label": t("picture_viewer") }, image);
  const caption = h("span", { class: "grow clip", role: "status" });
  const download = h("a", { title: `${t("download")} (D)`, "aria-label": t("download") }, icon("download"));
  const turns = [tool("back", t("picture_previous"), () => turn(-1)), tool("next", t("picture_next"), () => turn(1))];
  const zooms = [
    tool("minus", t("zoom_out"), () => zoom(steps - 1)),
    tool("plus", t("zoom_in"), () => zoom(steps + 1)),
  ];

  /** @param {number} by */
  function turn(by) {
    at = (at + by + pictures.length) % pictures.length;
    const { name, source } = pictures[at];
    Object.assign(image, { src: source, alt: name });
    Object.assign(download, { href: source, download: name });
    caption.replaceChildren(t("picture_place", { place: at + 1, count: pictures.length }), " · ", h("bdi", {}, name));
    zoom(0);
  }

  /** The middle of the view stays where it is. @param {number} wanted steps beyond the size that fits */
  function zoom(wanted) {
    if (!steps) fittedWidth = image.clientWidth;
    const across = (frame.scrollLeft + frame.clientWidth / 2) / frame.scrollWidth;
    const down = (frame.scrollTop + frame.clientHeight / 2) / frame.scrollHeight;
    steps = Math.max(0, Math.min(wanted, STEPS_MAX));
    frame.classList.toggle("zoomed", steps > 0);
    image.style.width = steps ? `${fittedWidth * ZOOM_STEP ** steps}px` : "";
    frame.scrollTo(
      across * frame.scrollWidth - frame.clientWidth / 2,
      down * frame.scrollHeight - frame.clientHeight / 2,
    );
  }

  /** @param {PointerEvent} event */
  function drag({ buttons, pointerType, movementX, movementY }) {
    if (buttons === 1 && pointerType === "mouse") frame.scrollBy(-movementX, -movementY);
  }

  /** In an enlarged image the arrows scroll. @param {KeyboardEvent} event */
  function press(event) {
    /** @type {Record<string, (() => void) | false>} */
    const acts = {
      ArrowLeft: !steps && (() => turn(-1)),
      ArrowRight: !steps && (() => turn(1)),
      "+": () => zoom(steps + 1),
      "=": () => zoom(steps + 1),
      "-": () => zoom(steps - 1),
      0: () => zoom(0),
      d: () => download.click(),
    };
    const act = acts[event.key];
    if (!act || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    act();
  }

  const tools = h("div", "bar", caption, pictures.length > 1 && turns, zooms, download);
  dialog(t("picture_viewer"), [frame, tools], "viewer").onkeydown = press;
  turn(0);
  frame.focus();
}
