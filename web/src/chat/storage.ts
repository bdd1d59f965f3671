/** The widget's clients, what the browser stores about the customer by service, and how it is deleted. */

import { type Client, type ClientOptions, createClient, Store, type Visit } from "../../client/src/index.ts";
import { base } from "../transport/base.ts";
import { urlOptions } from "./asked.ts";

/** The widget's own values. Conversations are read and deleted through a client. */
export const store = new Store("localStorage", "holdfast.");

export const newClient = (options?: Partial<ClientOptions>): Client =>
  createClient({ urls: [base.href], service: urlOptions.service, storage: store.area, ...options });

/** For requests outside a conversation. */
export const client = newClient();

export const storedVisit = (name = urlOptions.service): Visit | null => client.visits().get(name) ?? null;

export const isUsable = (visit: Visit | null): boolean => !!visit?.session && !(Date.parse(visit.expires_at ?? "") < Date.now());

/** The service of a key that holds customer data. For a conversation from a link, it is `invited.SESSION`. */
export const serviceOf = (key: string): string | undefined =>
  // Earlier releases stored form input without its service.
  /^field\.[^/]+$/.test(key) ? urlOptions.service : /^(?:link|owner|question|draft|field|page|push)\.([^/]+)/.exec(key)?.[1];

/** Deletes the data of the matching services, and unregisters their push devices. Returns their names. */
export function deleteServices(matches: (service: string) => boolean): string[] {
  const keys = store.keys("");
  const services = [...new Set([...client.visits().keys(), ...keys.flatMap((key) => serviceOf(key) ?? [])])].filter(matches);
  void client.reset(services);
  for (const key of keys) if (services.includes(serviceOf(key) ?? "")) store.remove(key);
  return services;
}
