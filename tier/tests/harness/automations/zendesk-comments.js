// What Zendesk shows of a comment. It reads `body` as Markdown, and `html_body` as HTML (Tickets reference, comments).

const ENTITIES = { "&amp;": "&", "&lt;": "<", "&gt;": ">", "&quot;": '"', "&nbsp;": " " };
const MARKDOWN_LINK = /!?\[([^\]]*)\]\(([^)]*)\)/g;
const HTML_LINK = /<(?:a|img)\b[^>]*?(?:href|src)="?([^" >]*)/g;

const decoded = (html) => html.replace(/&\w+;/g, (entity) => ENTITIES[entity] ?? entity);

/** The text that people read, and the addresses of its links and images. */
export function rendered({ html_body: html, body = "" } = {}) {
  if (html === undefined) {
    const links = [...body.matchAll(MARKDOWN_LINK)].map(([, , address]) => address);
    return { body: body.replace(MARKDOWN_LINK, "$1").trim(), links };
  }
  const lines = html.replace(/[ \t\n]+/g, " ").replace(/ ?<br> ?/g, "\n");
  const links = [...html.matchAll(HTML_LINK)].map(([, address]) => decoded(address));
  return { body: decoded(lines.replace(/<[^>]*>/g, "")).trim(), links };
}
