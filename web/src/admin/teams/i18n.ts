import { createTranslator } from "../../i18n/translate.ts";
import en from "./i18n/en.ts";

export const tTeams = createTranslator(en, { de: () => import("./i18n/de.ts") });
