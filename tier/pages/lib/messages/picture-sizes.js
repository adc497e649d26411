// Sets the width at which an image in rich text is shown. The file itself is sent unchanged.

import { h, patch } from "../dom.js";
import { t } from "../text.js";

/** What fits the reading pane of most mail programs. Some of them do not scale a wider image down. */
const LARGE_PX = 640;
/** @type {[TextKey, number][]} */
const SIZES = [
  ["picture_small", 160],
  ["picture_medium", 320],
  ["picture_large", LARGE_PX],
];
/** The server drops a greater width. */
const WIDTH_MAX_PX = 4000;

/** @param {HTMLElement} field @param {() => void} onchange */
export function pictureSizes(field, onchange) {
  const element = h("div", { class: "picture-sizes", role: "group", "aria-label": t("picture_size"), hidden: true });

  /** @param {HTMLImageElement} image @param {[TextKey, number]} size */
  function sizeButton(image, [name, width]) {
    function onclick() {
      image.width = width;
      render(image);
      onchange();
    }
    const isChosen = width === Number(image.getAttribute("width") ?? image.naturalWidth);
    const onmousedown = (/** @type {Event} */ event) => event.preventDefault();
    return h("button", { type: "button", "aria-pressed": isChosen, onmousedown, onclick }, t(name));
  }

  /** @param {HTMLImageElement | undefined} image */
  function render(image) {
    const smaller = SIZES.filter(([, width]) => width < (image?.naturalWidth ?? 0));
    element.hidden = !smaller.length;
    if (!image || element.hidden) return;
    const original = sizeButton(image, ["picture_original", Math.min(image.naturalWidth, WIDTH_MAX_PX)]);
    patch(element, h("span", {}, t("picture_size")), [...smaller.map((size) => sizeButton(image, size)), original]);
  }

  /** @param {Event} event */
  function fitNewImage({ target }) {
    if (!(target instanceof HTMLImageElement) || target.hasAttribute("width") || target.naturalWidth <= LARGE_PX)
      return;
    target.width = LARGE_PX;
    onchange();
  }

  field.addEventListener("load", fitNewImage, { capture: true });
  return {
    element,
    /** Offers the sizes if the selection is one image. @param {Range | undefined} selection */
    show(selection) {
      const mayBeImage = selection && !selection.collapsed && !`${selection}`.trim();
      const images = mayBeImage
        ? [...field.querySelectorAll("img")].filter((one) => selection.intersectsNode(one))
        : [];
      render(images.length === 1 ? images[0] : undefined);
    },
  };
}
