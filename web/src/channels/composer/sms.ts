/** Counts the segments of an SMS as the server sends it (`crates/channel-adapters/src/sms`). Pure. */

/** The default alphabet of 3GPP TS 23.038, and its extension, whose characters take two septets. */
const GSM_BASIC = /[\n\r -Z_a-z£¥èéùìòÇØøÅåΔΦΓΛΩΠΨΣΘΞÆæßÉ¤¡ÄÖÑÜ§¿äöñüà]/;
const GSM_EXTENSION = /[\f^{}\\[~\]|€]/;

export interface SmsLength {
  segments: number;
  /** The first character that forces UCS-2; absent for GSM-7. */
  ucs2Character: string | undefined;
}

/** Browsers without `Intl.Segmenter` may count one segment too few for a text full of composed emoji. */
const graphemes = (text: string): string[] =>
  Intl.Segmenter ? Array.from(new Intl.Segmenter().segment(text), ({ segment }) => segment) : [...text];

export function smsLength(typed: string): SmsLength {
  const text = typed.normalize("NFC");
  const ucs2Character = [...text].find((character) => !GSM_BASIC.test(character) && !GSM_EXTENSION.test(character));
  const [single, concatenated] = ucs2Character ? [70, 67] : [160, 153];
  const units = (piece: string) =>
    piece.length + (ucs2Character ? 0 : [...piece].filter((one) => GSM_EXTENSION.test(one)).length);
  if (units(text) <= single) return { segments: 1, ucs2Character };
  let [segments, used] = [1, 0];
  // A segment never ends inside a grapheme that fits into one.
  for (const piece of graphemes(text).flatMap((grapheme) => (units(grapheme) > concatenated ? [...grapheme] : [grapheme]))) {
    if (used + units(piece) > concatenated) [segments, used] = [segments + 1, 0];
    used += units(piece);
  }
  return { segments, ucs2Character };
}

/** The character with its code point, or the code point alone if the character is invisible. */
export function characterName(character: string): string {
  const code = `U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0")}`;
  return /[\p{C}\p{Z}\p{M}]/u.test(character) ? code : `${character} (${code})`;
}

export const isSms = (kind: string): boolean => kind === "twilio" || kind === "smpp";
