/** Keeps an email readable although its style sheet or background picture, with one color of a pair, was removed. */

/** Below this ratio of luminances, a text is hard to make out. */
const CONTRAST_MIN = 2;

/** The relative luminance of a computed color, plus the flare of the contrast formula. Absent if it is see-through. */
function luminance(color: string): number | undefined {
  const [red = 0, green = 0, blue = 0, alpha = 1] = color.match(/[\d.]+/g)?.map(Number) ?? [];
  const [r = 0, g = 0, b = 0] = [red, green, blue].map((it) => (it / 255) ** 2.2);
  return alpha < 0.5 ? undefined : 0.2126 * r + 0.7152 * g + 0.0722 * b + 0.05;
}

/** Makes each text black or white that hardly differs from its background. The page is white. */
export function repairContrast(body: HTMLElement): void {
  const backgrounds = new Map<Element | null, number>();
  const repairs: [HTMLElement, string][] = [];
  for (const element of [body, ...body.querySelectorAll<HTMLElement>("*")]) {
    const style = getComputedStyle(element);
    const back = luminance(style.backgroundColor) ?? backgrounds.get(element.parentElement) ?? 1.05;
    backgrounds.set(element, back);
    const ratio = (luminance(style.color) ?? back) / back;
    const isFaint = Math.max(ratio, 1 / ratio) < CONTRAST_MIN;
    // A repaired color must not be inherited by an element with another background.
    if (isFaint || repairs.length) repairs.push([element, isFaint ? (back < 0.23 ? "#fff" : "#000") : style.color]);
  }
  for (const [element, color] of repairs) element.style.setProperty("color", color, "important");
}
