/** Loads the home only for a service that can have one. Without it, the widget opens on the form. */

import { signal } from "@preact/signals";
import type { ServiceShown } from "../api/index.ts";
import { urlOptions } from "./asked.ts";

export const home = signal<typeof import("./Home.tsx") | null>(null);

export async function loadHome(service: ServiceShown | null): Promise<void> {
  if (urlOptions.invited || !(service?.articles || service?.resume_by_identity)) return;
  await import("./Home.tsx").then((module) => (home.value = module), console.error);
}
