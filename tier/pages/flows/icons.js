// SVG elements, and the signs of the editor.

const PATHS = {
  message: "M4 5h16v11H9l-5 4z",
  question: "M12 3a9 9 0 1 0 .01 0zM9.5 9.5a2.5 2.5 0 1 1 3.6 2.2c-.8.5-1.1 1-1.1 1.8M12 16.8v.1",
  condition: "M12 3l9 9-9 9-9-9z",
  split: "M6 18L18 6M7 5a2 2 0 1 0 .01 0zM17 15a2 2 0 1 0 .01 0z",
  hours: "M12 3a9 9 0 1 0 .01 0zM12 7v5l4 2",
  set: "M4 20l1-5L16 4l4 4L9 19z",
  look_up: "M10.5 4a6.5 6.5 0 1 0 .01 0zM15.5 15.5L21 21",
  wait: "M6 3h12M6 21h12M7 3c0 8 10 10 10 18M17 3c0 8-10 10-10 18",
  bot: "M5 8h14v11H5zM12 8V4M9.5 13v1M14.5 13v1M2 12v3M22 12v3",
  sub_flow: "M3 5h18v14H3zM7 5v14M17 5v14",
  return: "M9 6l-5 5 5 5M4 11h10a6 6 0 0 1 6 6v1",
  assign: "M12 4a4 4 0 1 0 .01 0zM4.5 21c.5-4 3.5-6 7.5-6s7 2 7.5 6",
  send_link: "M7 3h10v18H7zM11 18h2M10 8h4M10 11.5h4",
  callback: "M5 4h4l1.5 4.5L8 10.5a12 12 0 0 0 5.5 5.5l2-2.5L20 15v4l-2 1C10 20 4 14 4 6zM20 4l-5 5M15 5v4h4",
  close: "M12 3a9 9 0 1 0 .01 0zM8 12.5l3 3 5-6",
  undo: "M9 5L4 10l5 5M4 10h11a5 5 0 0 1 0 10h-3",
  redo: "M15 5l5 5-5 5M20 10H9a5 5 0 0 0 0 10h3",
  zoom_in: "M12 5v14M5 12h14",
  zoom_out: "M5 12h14",
  move_up: "M5 15l7-7 7 7",
  jump: "M4 5v4a5 5 0 0 0 5 5h11M15 9l5 5-5 5",
};

/** @typedef {keyof typeof PATHS} IconName */

/** @param {string} tag @param {Record<string, string | number>} attributes @param {Element[]} children */
export function svg(tag, attributes, children = []) {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
  element.append(...children);
  return element;
}

/** @param {IconName} name */
export const sign = (name) =>
  svg("svg", { viewBox: "0 0 24 24", "aria-hidden": "true" }, [svg("path", { d: PATHS[name] })]);
