const PATHS = {
  chat: "M6 4h12a3 3 0 0 1 3 3v7a3 3 0 0 1-3 3h-7l-5 4v-4a3 3 0 0 1-3-3V7a3 3 0 0 1 3-3z",
  app: "M8 3h8a2 2 0 0 1 2 2v14a2 2 0 0 1-2 2H8a2 2 0 0 1-2-2V5a2 2 0 0 1 2-2zM11 17.5h2",
  voice: "M4 14v-2a8 8 0 0 1 16 0v2M4 14h3v6H4zM17 14h3v6h-3z",
  email: "M3 5h18v14H3zM3 6l9 7 9-7",
  sms: "M4 5h16v11H9l-5 4zM8.5 10.5h.1M12 10.5h.1M15.5 10.5h.1",
  whatsapp: "M4 20l1.2-4A8.5 8.5 0 1 1 8 18.9zM9.5 8.5c0 3.5 2.5 6 6 6",
  messenger: "M7 21v-3a8.5 8.2 0 1 1 3 1.4zM8 13l3-3 2 2.5 3-3",
  live: "M5 20v-7M12 20V4M19 20V9",
  reports: "M4 4v16h16M8 15l4-5 3 3 5-6",
  history: "M12 3a9 9 0 1 0 .01 0zM12 7v5l4 2",
  quality: "M9 5H5v16h14V5h-4M9 3h6v4H9zM9 14l2 2 4-4",
  person: "M12 4a4 4 0 1 0 .01 0zM4.5 21c.5-4 3.5-6 7.5-6s7 2 7.5 6",
  people:
    "M9 5a3.5 3.5 0 1 0 .01 0zM2.5 20c.5-3.5 3-5 6.5-5s6 1.5 6.5 5M16 5.3a3.5 3.5 0 0 1 0 6.4M18.5 15.5c1.7.8 2.7 2.3 3 4.5",
  admin: "M3 7h10M19 7h2M3 17h2M11 17h10M16 4a3 3 0 1 0 .01 0zM8 14a3 3 0 1 0 .01 0z",
  send: "M12 19V5M6 11l6-6 6 6",
  file: "M17 8v8a5 5 0 0 1-10 0V6.5a3.3 3.3 0 0 1 6.6 0V16a1.6 1.6 0 0 1-3.2 0V8",
  template: "M5 4h14v16H5zM9 9h6M9 13h6M9 16.5h2",
  transfer: "M4 8h15l-4-4M20 16H5l4 4",
  inbox: "M3 13l3-8h12l3 8v6H3zM3 13h5l1 3h6l1-3h5",
  check: "M5 13l4 4L19 7",
  close: "M6 6l12 12M18 6L6 18",
  bin: "M4 7h16M9 7V4h6v3M6 7l1 13h10l1-13",
  plus: "M12 5v14M5 12h14",
  back: "M15 5l-7 7 7 7",
  down: "M5 9l7 7 7-7",
  filter: "M4 6h16M7 12h10M10 18h4",
  flag: "M6 21V4h12l-3 4.5 3 4.5H6",
  download: "M12 4v11M7 11l5 5 5-5M5 20h14",
  copy: "M9 9h11v11H9zM5 15H4V4h11v1",
  edit: "M4 20l1-5L16 4l4 4L9 19z",
  warning: "M12 4l9 16H3zM12 10v4.5M12 17.4v.1",
  reply: "M9 6l-5 5 5 5M4 11h10a6 6 0 0 1 6 6v1",
  reply_all: "M7 6l-5 5 5 5M12 6l-5 5 5 5M7 11h9a6 6 0 0 1 6 6v1",
  forward: "M15 6l5 5-5 5M20 11H10a6 6 0 0 0-6 6v1",
  bold: "M7 5h6a3.5 3.5 0 0 1 0 7H7zM7 12h7a3.5 3.5 0 0 1 0 7H7z",
  italic: "M10 5h8M6 19h8M14 5l-4 14",
  underline: "M7 4v7a5 5 0 0 0 10 0V4M5 20h14",
  link: "M10 8H7a4 4 0 0 0 0 8h3M14 8h3a4 4 0 0 1 0 8h-3M8.5 12h7",
  bullets: "M9 6h11M9 12h11M9 18h11M4 6h.5M4 12h.5M4 18h.5",
  numbers: "M11 6h9M11 12h9M11 18h9M4 5l1.5-1v6M3.5 15c.5-1.5 3.5-1.5 3 .8L3.5 20H7",
  strike: "M4 12h16M16 7c-1-3-8-3-8 1M8 17c1 3 8 3 8-1",
  superscript: "M4 9l8 10M12 9l-8 10M16 5c1-2 4-1 3 1l-3 4h4",
  subscript: "M4 5l8 10M12 5L4 15M16 15c1-2 4-1 3 1l-3 4h4",
  quote: "M10 12H5V7h5v6q0 4-4 4M19 12h-5V7h5v6q0 4-4 4",
  indent: "M4 5h16M12 12h8M4 19h16M4 9l3 3-3 3",
  outdent: "M4 5h16M12 12h8M4 19h16M7 9l-3 3 3 3",
  enlarge: "M14 4h6v6M20 4l-6 6M10 20H4v-6M4 20l6-6",
  shrink: "M14 4v6h6M20 4l-6 6M10 20v-6H4M4 20l6-6",
  more: "M5 12h.5M11.8 12h.5M18.5 12h.5",
  next: "M9 5l7 7-7 7",
  minus: "M5 12h14",
  tag: "M4 4h8l9 9-8 8-9-9zM8.5 8.5h.1",
  block: "M12 3a9 9 0 1 0 .01 0zM6 6l12 12",
  keys: "M3 6h18v12H3zM7 10h.1M12 10h.1M17 10h.1M8 14h8",
  emoji: "M12 3a9 9 0 1 0 .01 0zM9 10h.1M15 10h.1M8.5 14a4 4 0 0 0 7 0",
  phone: "M5 4h4l2 5-2.5 1.5a11 11 0 0 0 5 5L15 13l5 2v4a2 2 0 0 1-2 2A16 16 0 0 1 3 6a2 2 0 0 1 2-2z",
  hang_up: "M2 13c5.5-5.3 14.5-5.3 20 0l-2.5 3-3.5-1.5V12a13 13 0 0 0-8 0v2.5L4.5 16z",
  pause: "M9 5v14M15 5v14",
  play: "M8 5l11 7-11 7z",
  help: "M12 3a9 9 0 1 0 .01 0zM9.5 9.5a2.5 2.5 0 1 1 2.5 2.5v1.5M12 17h.1",
  pending: "M6 3h12M6 21h12M8 3v4l4 5-4 5v4M16 3v4l-4 5 4 5v4",
  merge: "M6 4v3c0 5 6 4 6 9M18 4v3c0 5-6 4-6 9v5M9 18l3 3 3-3",
  muted: "M4 9h3l5-4v14l-5-4H4zM16 9l5 6M21 9l-5 6",
};

/** @typedef {keyof typeof PATHS} Icon */

/** @param {Icon} name */
export function icon(name) {
  const [svg, path] = ["svg", "path"].map((tag) => document.createElementNS("http://www.w3.org/2000/svg", tag));
  svg.setAttribute("viewBox", "0 0 24 24");
  svg.setAttribute("aria-hidden", "true");
  path.setAttribute("d", PATHS[name]);
  svg.append(path);
  return svg;
}
