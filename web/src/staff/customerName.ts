/** What staff pages call a customer. */

import { tStaff } from "../i18n/staff.ts";

/** The nickname that the customer gave, or "". The server calls a customer who gave none "Customer". */
export const givenName = (nick: string | null | undefined): string => (nick && nick !== "Customer" ? nick : "");

/** The nickname, or a label such as "Visitor 3F9A" that tells anonymous customers apart on every staff page. */
export const customerName = (nick: string | null | undefined, session: string): string =>
  givenName(nick) || tStaff("customer.visitor", { code: session.slice(-4).toUpperCase() });
