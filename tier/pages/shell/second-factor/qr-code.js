// Draws a QR code.

const SVG = "http://www.w3.org/2000/svg";
/** The white margin that scanners need, in modules. */
const QUIET_ZONE = 4;
const MODULE_PX = 4;

/** @param {string} tag @param {Record<string, string | number>} attributes */
function svgElement(tag, attributes) {
  const element = document.createElementNS(SVG, tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
  return element;
}

/** One rectangle for each run of dark modules. @param {string} row @param {number} y */
const rowPath = (row, y) =>
  [...row.matchAll(/1+/g)]
    .map(({ 0: { length }, index }) => `M${index + QUIET_ZONE} ${y + QUIET_ZONE}h${length}v1h-${length}z`)
    .join("");

/** It is black on white in any theme, because some apps read nothing else. @param {string[]} rows `1` is dark @param {string} label */
export function qrCode(rows, label) {
  const size = rows.length + 2 * QUIET_ZONE;
  const picture = svgElement("svg", {
    class: "qr-code",
    role: "img",
    "aria-label": label,
    viewBox: `0 0 ${size} ${size}`,
    "shape-rendering": "crispEdges",
  });
  picture.style.width = `${size * MODULE_PX}px`;
  picture.append(
    svgElement("rect", { width: size, height: size, fill: "#fff" }),
    svgElement("path", { d: rows.map(rowPath).join(""), fill: "#000" }),
  );
  return picture;
}
