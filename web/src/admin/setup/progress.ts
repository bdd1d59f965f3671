import { effect, signal } from "@preact/signals";
import { preferences } from "../model/view.ts";

export const STEPS = ["company", "team", "widget", "test"] as const;
export type Step = (typeof STEPS)[number];

/** The open step of the checklist; null while the checklist is hidden. What is done follows from the server's data. */
export const setupStep = signal(STEPS.find((step) => step === preferences.get("step")) ?? null);

effect(() => void preferences.set("step", setupStep.value));
