import type { Texts } from "../../../i18n/translate.ts";
import type en from "./en.ts";

export default {
  "languages.about":
    "Wer in einer dieser Sprachen schreibt, kommt in jedem Service zu diesem Team. Bei zu kurzem Text zählt die des Browsers.",
  "languages.rule": "Nach Sprache zu {team}",
  "languages.open": "Regel öffnen",
  table: "Teams und Antwortzeiten",
  inherited: "Wie der Service",
  always: "Immer geöffnet",
  default: "8 Stunden; Messenger 1 Stunde",
  none: "Keine",
  manual: "Aus",
  cell: "{label} von {name}: {value}",
  precedence:
    "Im Posteingang gilt zuerst die Antwortzeit des Kanals, dann die des Teams, dann die des Service. Ein Tag kann sie nur verkürzen. Erste und spätere Antworten betreffen Live-Chats.",
} satisfies Texts<typeof en>;
