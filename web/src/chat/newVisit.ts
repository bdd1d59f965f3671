/** What a new conversation starts with: the form's values, and what the site knows. */

import { Problem, type Start } from "../../client/src/index.ts";
import { errorText, language } from "../i18n/index.ts";
import { urlOptions, wantedLanguages } from "./asked.ts";
import { t } from "./i18n.ts";
import { siteData, sitePage, visitor } from "./site/host.ts";

export interface FormValues {
  nick?: string;
  text: string;
  contact: Record<string, string>;
  data: Record<string, string>;
}

export const withoutEmpty = (fields: Record<string, string | undefined>): Record<string, string> =>
  Object.fromEntries(Object.entries(fields).filter((field): field is [string, string] => !!field[1]));

export const customerData = (given: Record<string, string>): Record<string, string> =>
  Object.fromEntries(Object.entries(given).map(([key, value]) => [key.startsWith("customer.") ? key : `customer.${key}`, value]));

/** The page's language. English may be only its fallback, so then staff get the customer's first choice. */
const customerLanguage = (): string => (language.value.startsWith("en") && wantedLanguages[0]) || language.value;

export function newVisit(fields: FormValues, isInvited: boolean): Start {
  const { name, email, phone } = visitor.value;
  const contact = { ...withoutEmpty({ name, email, phone }), ...fields.contact };
  const given = { ...customerData(siteData.value), ...fields.data };
  // Unless somebody has chosen the language, the server may replace it by the contact's or the detected one.
  const guess = urlOptions.language || given["customer.language"] ? "" : customerLanguage();
  const own = {
    "customer.language": customerLanguage(),
    ...withoutEmpty({ "customer.language_guess": guess, "customer.page": sitePage.value }),
    ...given,
  };
  return {
    ...withoutEmpty({ nick: fields.nick || name, text: fields.text }),
    ...(Object.keys(contact).length && !isInvited ? { contact } : {}),
    ...(Object.keys(own).length && !isInvited ? { data: own } : {}),
    ...(isInvited && urlOptions.invited
      ? { invitation: urlOptions.invited.invitation, invited: urlOptions.invited.session }
      : {}),
  };
}

/** Why the conversation did not start, for the customer. */
export function entryError({ resume, invitation }: Start, problem: unknown): string {
  if (!(problem instanceof Problem)) return errorText({});
  if (resume) return t("refused.link");
  return invitation && [401, 403, 404, 410].includes(problem.status) ? t("refused.invitation") : errorText(problem.details);
}
