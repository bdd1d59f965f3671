/** The widget's clients, what the browser stores about the customer by service, and how it is deleted. */

import { type Client, type ClientOptions, createClient, type Visit } from "../../client/src/index.ts";
import { base, Store } from "../transport/index.ts";
import { asked } from "./asked.ts";

export const store = new Store("localStorage", "holdfast.");

export const newClient = (options?: Partial<ClientOptions>): Client =>
  createClient({ urls: [base.href], service: asked.service, storage: store.area, ...options });

/** For requests outside a conversation. */
export const client = newClient();

export const storedVisit = (name = asked.service): Visit | null => store.get(`visit.${name}`);

/** The service of a key that holds customer data. For a conversation from a link, it is `invited.SESSION`. */
export const serviceOf = (key: string): string | undefined =>
  // Earlier releases stored form input without its service.
  /^field\.[^/]+$/.test(key) ? asked.service : /^(?:visit|link|owner|question|draft|field|page|push)\.([^/]+)/.exec(key)?.[1];

/** Deletes the data of the matching services, and unregisters their push devices. */
export function deleteServices(matches: (service: string) => boolean): void {
  const keys = store.keys("").filter((key) => serviceOf(key) && matches(serviceOf(key) ?? ""));
  for (const key of keys.filter((key) => key.startsWith("visit."))) {
    const name = serviceOf(key);
    const visit = storedVisit(name);
    // Earlier releases stored the device only with the customer's choice.
    const push = store.get<{ device: string }>(`push.${key.startsWith("visit.invited.") ? asked.service : name}`);
    if (visit?.session) store.set(key, { device: push?.device, ...visit });
    void newClient({ name }).reset();
  }
  for (const key of keys) store.remove(key);
  const kept = store.keys("visit.").map((key) => store.get<Visit>(key)?.session);
  for (const key of store.keys("session.")) if (!kept.includes(key.split(".")[1])) store.remove(key);
}
