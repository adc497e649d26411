// Text folding: searches ignore case, accents and special letters.

/** Each letter that Unicode does not take apart, followed by its plain spelling. */
const PLAIN =
  "æae ɓb đd ðd ɖd ɗd əe ǝe ɛe ƒf ǥg ɣg ħh ɨi ƙk łl ŋn ɲn øo ɔo œoe ŧt þth ʉu ƴy ςσ \u0671\u0627 \u0629\u0647 \u06a9\u0643 \u0649\u064a \u06cc\u064a";
const plain = new Map(PLAIN.split(" ").map((pair) => [pair[0], pair.slice(1)]));

/** A text as searches compare it, like the server's `folding.rs`. @param {string} text */
export const fold = (text) =>
  text
    .replace(/[’‘ʼʻʹʾʿ`´′]/g, "'")
    .normalize("NFKD")
    .replace(/\p{M}|\u200d|[\xad\u0640\u200c\u2060]/gu, "")
    .toLowerCase()
    .toUpperCase()
    .toLowerCase()
    .replace(/[^ -~]/g, (letter) => plain.get(letter) ?? letter)
    .replace(/[ァ-ヶ]/g, (letter) => String.fromCharCode(letter.charCodeAt(0) - 0x60))
    .normalize()
    .trim();
