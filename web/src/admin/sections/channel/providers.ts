/** The kinds of channel that have a description and a guide, in the order of their tiles. */
export const PROVIDERS = [
  "email",
  "whatsapp",
  "messenger",
  "instagram",
  "telegram",
  "twilio",
  "smpp",
  "apple",
  "wechat",
  "x",
  "open",
] as const;
export type Provider = (typeof PROVIDERS)[number];

export const providerOf = (kind: unknown): Provider | undefined =>
  PROVIDERS.find((one) => one === String(kind).trim().toLowerCase());
