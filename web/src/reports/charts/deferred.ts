/** The charts, which load while the page waits for its figures. */

import { deferred } from "../../staff/parts/deferred.tsx";

export const Backlog = deferred(async () => (await import("./Backlog.tsx")).Backlog);
export const Breakdown = deferred(async () => (await import("./Breakdown.tsx")).Breakdown);
export const HeatMap = deferred(async () => (await import("./HeatMap.tsx")).HeatMap);
export const Trend = deferred(async () => (await import("./Trends.tsx")).Trend);
export const Volume = deferred(async () => (await import("./Trends.tsx")).Volume);
