/** Adjusts a site's accent color, so that text in it and on it has a contrast of at least 4.5. */

type Rgb = readonly [number, number, number];

export function parseColor(color: string): Rgb | null {
  const hex = /^#?([0-9a-f]{3}|[0-9a-f]{6})$/i.exec(color.trim())?.[1];
  const parts = hex?.match(hex.length === 3 ? /./g : /../g);
  return parts ? (parts.map((part) => Number.parseInt(part.repeat(3 - part.length), 16)) as unknown as Rgb) : null;
}

export const toHex = (rgb: Rgb): string => `#${rgb.map((part) => Math.round(part).toString(16).padStart(2, "0")).join("")}`;

/** Relative luminance and contrast as WCAG defines them. */
function luminance(rgb: Rgb): number {
  const [r, g, b] = rgb.map((part) => {
    const share = part / 255;
    return share <= 0.04045 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4;
  }) as unknown as Rgb;
  return 0.2126 * r + 0.7152 * g + 0.0722 * b;
}

/** Black or white, whichever is readable on the color. One of them always is. */
export const textColorOn = (rgb: Rgb): string => (luminance(rgb) > 0.179 ? "#000" : "#fff");

export function contrast(one: Rgb, other: Rgb): number {
  const [high, low] = [luminance(one), luminance(other)].sort((a, b) => b - a) as [number, number];
  return (high + 0.05) / (low + 0.05);
}

const WHITE: Rgb = [255, 255, 255];
const BLACK: Rgb = [0, 0, 0];

const mix = (from: Rgb, to: Rgb, share: number): Rgb =>
  from.map((part, at) => part + ((to[at] ?? 0) - part) * share) as unknown as Rgb;

/** The color, moved toward black or white until it is readable on `background`. */
function makeReadable(color: Rgb, background: Rgb): Rgb {
  const goal = luminance(background) > 0.4 ? BLACK : WHITE;
  for (let share = 0; share < 1; share += 0.04) {
    const moved = mix(color, goal, share);
    // Slightly above 4.5, because browsers round.
    if (contrast(moved, background) >= 4.6) return moved;
  }
  return goal;
}

/** The CSS variables for an accent color on a light or dark page; null if the color is invalid. */
export function accentTokens(color: string, isDark: boolean): Record<string, string> | null {
  const given = parseColor(color);
  if (!given) return null;
  const surface: Rgb = isDark ? [31, 41, 44] : WHITE;
  const accent = makeReadable(given, surface);
  // Darkening turns yellow into brown, so a light color stays as a fill with black text, unless it is nearly white.
  const isLight = contrast(given, WHITE) > 1.2 && contrast(given, WHITE) < 3;
  const call = isLight ? given : makeReadable(given, WHITE);
  const on = contrast(accent, WHITE) >= 4.5 ? WHITE : BLACK;
  return {
    "--accent": toHex(accent),
    "--on-accent": toHex(on),
    "--call": toHex(call),
    "--on-call": textColorOn(call),
    ...(isLight && { "--fill": toHex(given), "--on-fill": textColorOn(given) }),
    "--mine": toHex(mix(given, surface, 0.84)),
  };
}
