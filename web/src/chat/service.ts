/** What the service says of itself before the first word: its form, its hours. Nodes of an older release do not say it. */

import { call, Problem, withRetry } from "../transport/index.ts";
import { asked } from "./asked.ts";

export interface Field {
  name: string;
  label: string;
  kind: "text" | "email" | "phone" | "choice" | "long";
  required: boolean;
  choices: string[];
}

export interface Service {
  title: string;
  greeting?: string | null;
  open: boolean;
  opens_at?: string | null;
  fields: Field[];
}

/** Null where the node does not know: then the page asks for a name and a question. */
export async function describe(service: string): Promise<Service | null> {
  const path = `v1/services/${encodeURIComponent(service)}?language=${encodeURIComponent(asked.language || navigator.language)}`;
  try {
    return await withRetry(() => call<Service>("GET", path));
  } catch (problem) {
    if (problem instanceof Problem) return null;
    throw problem;
  }
}
