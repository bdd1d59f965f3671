// Signed identities, as a site's server issues them.

import { createHmac } from "node:crypto";

export const KEY = "the bank signs its identities with this key";

export function sign(sub, key = KEY, seconds = 3600) {
  const parts = [{ alg: "HS256" }, { sub, exp: Math.floor(Date.now() / 1000) + seconds }];
  const signed = parts.map((part) => Buffer.from(JSON.stringify(part)).toString("base64url")).join(".");
  return `${signed}.${createHmac("sha256", key).update(signed).digest("base64url")}`;
}
