import { effect, signal } from "@preact/signals";
import { Store } from "../../transport/index.ts";

/** What this browser remembers about the console. */
export const preferences = new Store("localStorage", "holdfast.admin.");

/** Whether the console shows the keys, names and text of the configuration file. */
export const isTechnical = signal(preferences.get<boolean>("technical") ?? false);

effect(() => void preferences.set("technical", isTechnical.value));
