// A macro is a rule with the manual trigger. Macros have a section of their own, with the same list and editor.

/** @param {Api.Rule} rule */
export const isMacro = ({ trigger }) => trigger.kind === "manual";

export const isInMacros = () => location.pathname.startsWith("/admin/macros");

/** The path of the open section. */
export const sectionPath = () => (isInMacros() ? "/admin/macros" : "/admin/rules");
