/** Translations of the channel set-up. */

import { createTranslator, type Texts } from "../../../i18n/translate.ts";
import en from "./i18n/en.ts";

export type ChannelTexts = Texts<typeof en>;

export const tChannel = createTranslator(en, { de: () => import("./i18n/de.ts") });
