/** Weekly opening hours as time ranges for each day, and as the configuration writes them. Pure. */

const DAYS = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];

/** `HH:MM`, as time inputs have it. An end that is not after the start is on the next day. */
export interface Range {
  from: string;
  to: string;
}
/** Monday first. */
export type Week = Range[][];

const DAY = `(${DAYS.join("|")})`;
const LINE = new RegExp(`^${DAY}(?:-${DAY})? (\\d\\d:\\d\\d)?-(\\d\\d:\\d\\d)?$`);

/** Undefined if a line has a spelling that only the server understands. */
export function readWeek(lines: readonly string[]): Week | undefined {
  const week: Week = DAYS.map(() => []);
  for (const line of lines) {
    const match = LINE.exec(
      line
        .trim()
        .toLowerCase()
        .replace(/^24\/7$/, "mon-sun 00:00-24:00"),
    );
    if (!match) return undefined;
    const [, first = "", last = first, from = "", to = ""] = match;
    const start = DAYS.indexOf(first);
    const count = ((DAYS.indexOf(last) - start + 7) % 7) + 1;
    for (let day = start; day < start + count; day += 1) week[day % 7]?.push({ from, to: to === "24:00" ? "00:00" : to });
  }
  return week;
}

/** Consecutive days with the same ranges share their lines. */
export function writeWeek(week: Week): string[] {
  const days = week.map((ranges) => ranges.map(({ from, to }) => `${from}-${to === "00:00" ? "24:00" : to}`));
  return days.flatMap((ranges, first) => {
    const isAlike = (day: number) => days[day]?.join() === ranges.join();
    if (isAlike(first - 1)) return [];
    let last = first;
    while (isAlike(last + 1)) last += 1;
    return ranges.map((range) => `${DAYS[first]}${last > first ? `-${DAYS[last]}` : ""} ${range}`);
  });
}
