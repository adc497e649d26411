// The segments that an SMS is billed in, as tier/channels/src/sms/segments.rs counts them.

const BASIC = /[\w@£$¥èéùìòÇ\nØø\rÅåΔΦΓΛΩΠΨΣΘΞÆæßÉ !"#¤%&'()*+,./:;<=>?¡ÄÖÑÜ§¿äöñüà-]/;
/** These count as two characters. */
const EXTENDED = /[\^{}\\[\]~|€\f]/;
const segmenter = new Intl.Segmenter();

/** NaN for a character outside GSM-7. @param {string} character */
const septets = (character) =>
  [...character].reduce((sum, one) => sum + (BASIC.test(one) ? 1 : EXTENDED.test(one) ? 2 : Number.NaN), 0);

/** @param {string} text */
export function countSegments(text) {
  const characters = [...segmenter.segment(text)].flatMap(({ segment }) =>
    segment === "\r\n" ? [...segment] : segment,
  );
  const notGsm = [...new Set(characters.filter((one) => !septets(one)))];
  const [aloneMax, partMax] = notGsm.length ? [70, 67] : [160, 153];
  const widths = characters.map((one) => (notGsm.length ? one.length : septets(one)));
  const places = widths.reduce((sum, width) => sum + width, 0);
  let [segments, used] = [1, 0];
  for (const width of places > aloneMax ? widths : []) {
    if (used + width > partMax) [segments, used] = [segments + 1, 0];
    used += width;
  }
  return { places, segments, notGsm };
}
