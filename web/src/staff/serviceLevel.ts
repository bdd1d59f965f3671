/** Compares a service level with its target, for the reports and the wallboard. Both are fractions. */

export type Heat = "" | "warm" | "hot";

/** A service level below its target is amber, and red if it is more than 10 percentage points below. */
export function heatOf(level: number | null, target: number | null): Heat {
  if (level === null || target === null) return "";
  // Compares the tenths of a percent that are shown, so that "80.0%" never misses a target of 80%.
  const missing = Math.round(target * 1000) - Math.round(level * 1000);
  return missing > 100 ? "hot" : missing > 0 ? "warm" : "";
}

/** The target that all queues have, or null if they differ. */
export function commonTarget(targets: readonly (number | null)[]): number | null {
  return new Set(targets).size === 1 ? (targets[0] ?? null) : null;
}
