// The company's colours and font.

import { option, tellHost, text } from "./host.js";

const root = document.documentElement;
const color = CSS.supports("color", option("color")) ? option("color") : "#0f766e";

/** Black or white, whichever has more contrast by WCAG's measure. @param {string} background */
function legibleOn(background) {
  const canvas = /** @type {CanvasRenderingContext2D} */ (document.createElement("canvas").getContext("2d"));
  canvas.fillStyle = background;
  const hex = String(canvas.fillStyle);
  const [red, green, blue] = [1, 3, 5].map(
    (at) => ((Number.parseInt(hex.slice(at, at + 2), 16) / 255 + 0.055) / 1.055) ** 2.4,
  );
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue > 0.179 ? "#000" : "#fff";
}

const textColor = option("text_color") || legibleOn(color);
root.style.setProperty("--accent", color);
root.style.setProperty("--on-accent", textColor);
root.style.fontFamily = option("font");
// Older browsers have the light colours alone.
if (CSS.supports("color", "light-dark(#fff, #000)")) root.style.colorScheme = option("theme");
Object.assign(root, { lang: option("language") || root.lang, dir: option("direction") || "ltr" });
document.title = text("title");

/** @param {number} unread */
export function showButton(unread) {
  const title = text("title");
  tellHost({
    type: "button",
    color,
    textColor,
    unread,
    title,
    icon: option("icon"),
    label: unread ? `${title}, ${text("unread", { count: unread })}` : title,
  });
}
