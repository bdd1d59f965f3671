// A mailbox and an authenticator app that share no code with Holdfast: Nodemailer's SMTP server and OTPAuth.

import { URI } from "otpauth";
import { account } from "../admin/support.mjs";
import { SHOP } from "../support/cluster.mjs";
import { until } from "../support/node.mjs";

export const STAFF_URL = "https://desk.example.com";

/** `sue` is an admin, `ann` has an email address, and `tim` has not chosen a password. */
export const center = (smtp, rules = "") => `${SHOP}${account("sue", "admin")}
${account("ann", "agent", "admin")}email = "Ann@example.com"
${account("tim", "agent")}email = "tim@example.com"
temporary_password = true
[accounts]
${rules}
staff_url = "${STAFF_URL}"
[mail]
smtp = "${smtp}"
from = "Shop <desk@example.com>"
`;

/** Removes the next email from the mailbox, and returns it with its link. */
export async function nextEmail({ emails }) {
  const { to, subject, text } = await until("an email", 15_000, () => emails.shift());
  return { to: to.text, subject, url: new URL(/https:\S+/.exec(text)[0]) };
}

/** Returns a function that gives the app's code, now or some time steps later. */
export function authenticator(uri) {
  const app = URI.parse(uri);
  return (steps = 0) => app.generate({ timestamp: Date.now() + steps * 30_000 });
}
