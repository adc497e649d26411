// Time zones. Browsers list many under obsolete names, although they accept the current ones.

import { pick } from "../../lib/dialog.js";
import { fold } from "../../lib/folding.js";
import { t } from "../../lib/text.js";
import { browserZone } from "../time-labels.js";

const RENAMED = [
  "Africa/Asmara",
  "America/Argentina/Buenos_Aires",
  "America/Nuuk",
  "Asia/Ho_Chi_Minh",
  "Asia/Kathmandu",
  "Asia/Kolkata",
  "Asia/Yangon",
  "Atlantic/Faroe",
  "Europe/Kyiv",
  "Pacific/Chuuk",
  "Pacific/Kanton",
  "Pacific/Pohnpei",
];

/** @param {string} timeZone */
function isAccepted(timeZone) {
  try {
    return Boolean(new Intl.DateTimeFormat("en", { timeZone }));
  } catch {
    return false;
  }
}

const listed = [...Intl.supportedValuesOf("timeZone"), ...RENAMED.filter(isAccepted)].sort();

/** The browser's first. */
export const zones = () => [...new Set([browserZone, "UTC", ...listed])];

/** @param {string} zone */
export const zoneName = (zone) => zone.replaceAll("_", " ");

/** The zones that a whole name or a city stands for, listed or not. @param {string} query */
function zonesNamed(query) {
  const name = fold(query.trim())
    .replace(/\b[a-z]/g, (letter) => letter.toUpperCase())
    .replaceAll(" ", "_");
  const areas = new Set(listed.map((zone) => zone.slice(0, zone.lastIndexOf("/") + 1)));
  // Browsers also accept offsets and abbreviations, which are no names of zones.
  const names = [name, ...[...areas].map((area) => area + name)].filter((one) => one.includes("/"));
  return names.filter(isAccepted);
}

/** @param {string} query */
function search(query) {
  const found = zones().filter((zone) => fold(zoneName(zone)).includes(fold(zoneName(query.trim()))));
  return found.length ? found : zonesNamed(query);
}

export function pickZone() {
  return pick(t("reports_zone"), async (query) =>
    search(query).map((zone) => ({
      label: zoneName(zone),
      detail: zone === browserZone ? t("reports_zone_own") : "",
      value: zone,
    })),
  );
}
