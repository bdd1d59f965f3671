/** The service's public description, which includes the pre-chat form and the opening hours. */

import type { ServiceShown } from "../api/index.ts";
import { isFramed, urlOptions } from "./asked.ts";
import { client } from "./storage.ts";

/** Whether the service is closed, but lets the customer leave a message for the next agent. */
export const takesMessage = (service: ServiceShown | null): boolean =>
  service?.open === false && !!(service.leave_message || service.async);

/**
 * Turns the page into a preview for the admin console. The page shows the unapplied service settings that the
 * console sends. The page's forms cannot be submitted.
 */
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

/**
 * Fetches the service's description. Resolves to null if the request fails. Without a description, the form
 * asks only for a name and a question.
 */
export const fetchService = (): Promise<ServiceShown | null> =>
  client.service(urlOptions.language || navigator.language).catch(() => null);
