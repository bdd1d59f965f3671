/** What the service says of itself before the first word: its form, its hours. Nodes of an older release do not say it. */

import type { ServiceShown } from "../api/index.ts";
import { call, Problem, withRetry } from "../transport/index.ts";
import { asked, isFramed } from "./asked.ts";

/** Whether the service is closed, but keeps a message for the next agent. */
export const takesMessage = (service: ServiceShown | null): boolean =>
  service?.open === false && !!(service.leave_message || service.async);

/** Shows the unapplied settings that the console sends, instead of those of a service. */
export function followPreview(show: (service: ServiceShown) => void): void {
  addEventListener(
    "message",
    ({ source, data }) => isFramed && source === parent && data?.holdfast === "preview" && show(data.service),
  );
  const block = (submit: Event) => {
    submit.preventDefault();
    submit.stopPropagation();
  };
  addEventListener("submit", block, true);
}

/** Null where the node does not know: then the page asks for a name and a question. */
export async function describe(service: string): Promise<ServiceShown | null> {
  const query = { language: asked.language || navigator.language };
  try {
    return await withRetry(() => call("GET /v1/services/{service}", { path: { service }, query }));
  } catch (problem) {
    if (problem instanceof Problem) return null;
    throw problem;
  }
}
