/** The Holdfast logo on a 24 px grid: kelp holding on to a rock. */
export const LOGO_PATH =
  "M12 2.5v10M12 8.5c3.2 0 4.7-2 4.7-5M12 6.5c-2.7 0-4-1.5-4-3.5M12 12.5c0 4.5-6 3-7 8M12 12.5c0 4.5 6 3 7 8M12 12.5v8M3 20.5h18";
