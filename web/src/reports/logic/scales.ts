/** Axes and color classes of charts. */

/** Seconds that read well on a time axis. */
const TIME_STEPS = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10_800, 21_600, 43_200];
const MAX_GAPS = 4;

function decimalStep(minimum: number): number {
  const power = 10 ** Math.floor(Math.log10(minimum));
  return power * ([1, 2, 5].find((factor) => factor * power >= minimum) ?? 10);
}

/** Round values from zero to `max` or just above. Durations are in milliseconds, and ratios are fractions. */
export function ticks(max: number, kind: "count" | "duration" | "ratio"): number[] {
  if (kind === "ratio" && (max > 0.6 || max === 0) && max <= 1) return [0, 0.25, 0.5, 0.75, 1];
  const minimum = Math.max(max / MAX_GAPS, { count: 1, duration: 1000, ratio: 0.01 }[kind]);
  const seconds =
    kind === "duration" && (TIME_STEPS.find((step) => step * 1000 >= minimum) ?? decimalStep(minimum / 86_400_000) * 86_400);
  const step = seconds ? seconds * 1000 : decimalStep(minimum);
  // The tolerance keeps 0.15 / 0.05 at three gaps.
  const gaps = Math.max(1, Math.ceil(max / step - 1e-9));
  return Array.from({ length: gaps + 1 }, (_, index) => Number((index * step).toPrecision(12)));
}

/** Labels every nth of `count` intervals, so that at most `maxLabels` labels remain. Prefers strides that divide a day. */
export function labelStride(count: number, maxLabels: number, strides: readonly number[]): number {
  const minimum = Math.ceil(count / Math.max(1, maxLabels));
  const largest = strides.at(-1) ?? 1;
  return strides.find((stride) => stride >= minimum) ?? Math.ceil(minimum / largest) * largest;
}

export const SHADES = 5;

/** 0 for nothing, or else the value's class from 1 to `SHADES`. */
export const shade = (value: number, max: number): number => (value > 0 && max > 0 ? Math.ceil((value / max) * SHADES) : 0);

/** An SVG path through the points, with a gap for each missing one. */
export const linePath = (points: readonly (readonly [x: number, y: number] | null)[]): string =>
  points
    .map((point, index) => (point ? `${points[index - 1] ? "L" : "M"}${point[0].toFixed(1)} ${point[1].toFixed(1)}` : ""))
    .join("");
