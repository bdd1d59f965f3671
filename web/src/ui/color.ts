/** A site's own colour, made readable: whatever is given, text on it and text in it keep a contrast of 4.5. */

type Rgb = readonly [number, number, number];

export function parse(colour: string): Rgb | null {
  const hex = /^#?([0-9a-f]{3}|[0-9a-f]{6})$/i.exec(colour.trim())?.[1];
  const parts = hex?.match(hex.length === 3 ? /./g : /../g);
  return parts ? (parts.map((part) => Number.parseInt(part.repeat(3 - part.length), 16)) as unknown as Rgb) : null;
}

const write = (rgb: Rgb): string => `#${rgb.map((part) => Math.round(part).toString(16).padStart(2, "0")).join("")}`;

/** Relative luminance and contrast as WCAG defines them. */
function luminance(rgb: Rgb): number {
  const [r, g, b] = rgb.map((part) => {
    const share = part / 255;
    return share <= 0.04045 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4;
  }) as unknown as Rgb;
  return 0.2126 * r + 0.7152 * g + 0.0722 * b;
}

/** Black or white, whichever can be read on the colour: one of them always can. */
export const onColour = (rgb: Rgb): string => (luminance(rgb) > 0.179 ? "#000" : "#fff");

export function contrast(one: Rgb, other: Rgb): number {
  const [high, low] = [luminance(one), luminance(other)].sort((a, b) => b - a) as [number, number];
  return (high + 0.05) / (low + 0.05);
}

const WHITE: Rgb = [255, 255, 255];
const BLACK: Rgb = [0, 0, 0];

const mix = (from: Rgb, to: Rgb, share: number): Rgb =>
  from.map((part, at) => part + ((to[at] ?? 0) - part) * share) as unknown as Rgb;

/** The colour, moved towards black or white until it can be read on `ground`. */
function readable(colour: Rgb, ground: Rgb): Rgb {
  const goal = luminance(ground) > 0.4 ? BLACK : WHITE;
  for (let share = 0; share < 1; share += 0.04) {
    const moved = mix(colour, goal, share);
    // A little more than 4.5: browsers round.
    if (contrast(moved, ground) >= 4.6) return moved;
  }
  return goal;
}

/** The tokens that a site's colour sets, for a light or a dark page; null if it is no colour. */
export function tokens(colour: string, isDark: boolean): Record<string, string> | null {
  const given = parse(colour);
  if (!given) return null;
  const paper: Rgb = isDark ? [31, 41, 44] : WHITE;
  const accent = readable(given, paper);
  const call = readable(given, WHITE);
  const on = contrast(accent, WHITE) >= 4.5 ? WHITE : BLACK;
  return {
    "--accent": write(accent),
    "--on-accent": write(on),
    "--call": write(call),
    "--on-call": write(WHITE),
    "--mine": write(mix(given, paper, 0.84)),
  };
}
