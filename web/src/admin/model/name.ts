import { fold } from "../../i18n/fold.ts";

export const NAME_MAX = 64;

/** "Customer support" becomes `customer-support`. An agent's name may be an email address. */
export function nameFrom(section: string, typed: string): string {
  const invalid = section === "agent" ? /[^a-z0-9._@'+#-]+/g : /[^a-z0-9-]+/g;
  return fold(typed)
    .replace(invalid, "-")
    .replace(/^-+|-+$/g, "")
    .slice(0, NAME_MAX);
}
