// Links from other screens into the administration.

import { SECTION_RIGHTS } from "../admin/section-rights.js";
import { h } from "../lib/dom.js";
import { hasAny } from "./rights.js";
import { url } from "./session.js";

/** Nothing for a user who may not open that section. @param {string} section @param {string} label @param {string} [look] */
export const adminLink = (section, label, look) =>
  hasAny(...SECTION_RIGHTS[section]) && h("a", { class: look, href: url(`/admin/${section}`) }, label);
