// The two ways to page through a list. A list is anything with `length` and `at`.

import { Answer } from "../automations/mock-service.js";

const LARGEST_PAGE = 100;
const DEEPEST_OFFSET = 10_000;

const invalid = (description) => new Answer(400, { error: "InvalidPaginationParameter", description });
const cursorAt = (place) => btoa(JSON.stringify({ o: "id", v: btoa(`${place}`) }));
const slice = (list, from, to) =>
  Array.from({ length: Math.max(0, Math.min(to, list.length) - from) }, (_, step) => list.at(from + step));
export const reversed = (list) => ({ length: list.length, at: (place) => list.at(list.length - 1 - place) });

function placeOf(cursor) {
  try {
    return Number(atob(JSON.parse(atob(cursor)).v).match(/^\d+$/)[0]);
  } catch {
    throw invalid("The cursor is not valid");
  }
}

/** Like Zendesk's, the last page still has a cursor and a next link. Only `has_more` marks the end. */
function byCursor({ query, link }, name, list, isHelpCentre) {
  const size = Number(query.get("page[size]") ?? LARGEST_PAGE);
  if (!Number.isInteger(size) || size < 1) throw invalid("page[size] must be a positive integer");
  if (size > LARGEST_PAGE) throw invalid(`max allowed page size is ${LARGEST_PAGE}`);
  const before = query.get("page[before]") ? placeOf(query.get("page[before]")) : undefined;
  const after = query.get("page[after]") ? placeOf(query.get("page[after]")) : -1;
  const from = before === undefined ? after + 1 : Math.max(0, before - size);
  const items = slice(list, from, before ?? from + size);
  const [first, last] = items.length ? [cursorAt(from), cursorAt(from + items.length - 1)] : [null, null];
  const has_more = before === undefined ? from + size < list.length : from > 0;
  const prev = first && link({ "page[after]": undefined, "page[before]": first });
  const next = last && link({ "page[before]": undefined, "page[after]": last });
  const helpCentreLinks = {
    first: link({ "page[before]": undefined, "page[after]": undefined }),
    last: link({ "page[after]": undefined, "page[before]": cursorAt(list.length) }),
    ...(has_more && { next }),
  };
  return {
    [name]: items,
    meta: { has_more, after_cursor: last, before_cursor: first },
    links: isHelpCentre ? helpCentreLinks : { prev, next },
  };
}

export function byOffset({ query, link }, name, list, isHelpCentre) {
  const size = Math.min(
    Math.max(Number.parseInt(query.get("per_page"), 10) || (isHelpCentre ? 30 : LARGEST_PAGE), 1),
    LARGEST_PAGE,
  );
  const page = Math.max(Number.parseInt(query.get("page"), 10) || 1, 1);
  if (page > 100 || page * size > DEEPEST_OFFSET) {
    throw new Answer(400, { error: "InvalidPaginationDepth", description: "Use cursor pagination beyond 100 pages." });
  }
  return {
    [name]: slice(list, (page - 1) * size, page * size),
    next_page: page * size < list.length ? link({ page: page + 1 }) : null,
    previous_page: page > 1 ? link({ page: page - 1 }) : null,
    count: list.length,
    ...(isHelpCentre && { page, per_page: size, page_count: Math.ceil(list.length / size) }),
  };
}

export function paged(request, name, list, isHelpCentre = false) {
  const hasCursor = ["size", "after", "before"].some((part) => request.query.has(`page[${part}]`));
  return (hasCursor ? byCursor : byOffset)(request, name, list, isHelpCentre);
}
