/** The colors of tags and avatars. A name has the same color on every page. */

import "./tint.css";

/** `tint.css` has a class for each. */
const TINT_COUNT = 6;

export const tintClass = (name: string): string =>
  `tint tint-${[...name].reduce((hash, letter) => (hash * 31 + (letter.codePointAt(0) ?? 0)) % 65_521, 0) % TINT_COUNT}`;
