/** Languages: texts, plurals, dates, direction, and words for refusals. */

export { CUSTOMER_LANGUAGES, type CustomerTexts, say } from "./customer.ts";
export { refused } from "./errors.ts";
export { size } from "./size.ts";
export * from "./time.ts";
export { choose, isolate, language, speak, speaker, type Text, type Texts } from "./translate.ts";
