// SVG elements, and the room that their texts take.

const NAMESPACE = "http://www.w3.org/2000/svg";
/** As in charts.css. */
const TEXT_PX = 11.5;

/** @param {string} tag @param {Record<string, string | number>} attributes @param {(SVGElement | string)[]} children */
export function svg(tag, attributes = {}, ...children) {
  const element = document.createElementNS(NAMESPACE, tag);
  for (const [name, value] of Object.entries(attributes)) {
    element.setAttribute(name, String(typeof value === "number" ? Math.round(value * 100) / 100 : value));
  }
  element.append(...children);
  return element;
}

/** @param {string} text @param {number} x @param {number} y its middle @param {"start" | "middle" | "end"} anchor */
export const label = (text, x, y, anchor, look = "") =>
  svg("text", { x, y, dy: "0.35em", "text-anchor": anchor, class: look }, text);

const ruler = /** @type {CanvasRenderingContext2D} */ (document.createElement("canvas").getContext("2d"));
ruler.font = `${TEXT_PX}px Inter, system-ui, sans-serif`;

/** @param {string[]} texts */
export const widest = (texts) =>
  Math.ceil(texts.reduce((most, text) => Math.max(most, ruler.measureText(text).width), 0));

/** @param {string} text @param {number} width */
export function clipped(text, width) {
  if (widest([text]) <= width) return text;
  const letters = [...text];
  while (letters.length > 1 && widest([`${letters.join("")}…`]) > width) letters.pop();
  return `${letters.join("").trimEnd()}…`;
}

/** The one of `count` equal bands that holds a distance, or the nearest. @param {number} distance @param {number} band @param {number} count */
export const bandAt = (distance, band, count) => Math.max(0, Math.min(count - 1, Math.floor(distance / band)));

const TONES = 8;

/** The class that gives a series its colour. @param {{index: number}} series */
export const tone = ({ index }) => `tone-${index % TONES}`;
