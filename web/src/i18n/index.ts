/** Translations, plurals, dates, text direction and error texts. */

export { CUSTOMER_LANGUAGES, type CustomerTexts, t } from "./customer.ts";
export { errorText } from "./errors.ts";
export { size } from "./size.ts";
export * from "./time.ts";
export { chooseLanguage, createTranslator, isolate, language, setLanguage, type Text, type Texts } from "./translate.ts";
