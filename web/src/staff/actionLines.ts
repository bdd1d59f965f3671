/** The timeline's lines for the steps of an action. */

import type { EventOf } from "../api/index.ts";
import { createTranslator, isolate } from "../i18n/translate.ts";
import { actionTitle } from "./choices.ts";

const en = {
  proposed: "Requested by {name}",
  confirmed: "Confirmed by the customer",
  approved: "Approved by {name}",
  happened: "{name} found that it went through",
  not_happened: "{name} found that it did not go through",
  "stage.customer": "Waiting for the customer to confirm",
  "stage.approval": "Waiting for approval",
  "stage.running": "Waiting for the other system",
  "stage.ok": "Done",
  "stage.refused": "Failed",
  "stage.declined": "Declined",
  "stage.expired": "Expired",
  "stage.unknown": "Unclear whether it went through",
  "stage.happened": "Went through",
  "stage.not_happened": "Did not go through",
  "why.response": "the other system rejected it",
  "why.invalid": "the bot’s request was invalid",
  "why.not_sent": "the other system could not be reached",
  "why.no_response": "no clear answer",
  "why.customer": "the customer said no",
  "why.other_message": "the customer wrote something else",
  "why.staff": "not approved",
  "why.abandoned": "nobody decided in time",
  "why.changed": "its settings or data changed",
  "why.restored": "a backup was restored",
};

const de = {
  proposed: "Angefordert von {name}",
  confirmed: "Vom Kunden bestätigt",
  approved: "Freigegeben von {name}",
  happened: "Laut {name} ausgeführt",
  not_happened: "Laut {name} nicht ausgeführt",
  "stage.customer": "Wartet auf die Bestätigung des Kunden",
  "stage.approval": "Wartet auf Freigabe",
  "stage.running": "Wartet auf das andere System",
  "stage.ok": "Erledigt",
  "stage.refused": "Gescheitert",
  "stage.declined": "Abgelehnt",
  "stage.expired": "Verfallen",
  "stage.unknown": "Unklar, ob ausgeführt",
  "stage.happened": "Ausgeführt",
  "stage.not_happened": "Nicht ausgeführt",
  "why.response": "vom anderen System abgelehnt",
  "why.invalid": "ungültige Anfrage des Bots",
  "why.not_sent": "das andere System war nicht erreichbar",
  "why.no_response": "keine eindeutige Antwort",
  "why.customer": "der Kunde hat verneint",
  "why.other_message": "der Kunde hat etwas anderes geschrieben",
  "why.staff": "nicht freigegeben",
  "why.abandoned": "niemand hat rechtzeitig entschieden",
  "why.changed": "Einstellungen oder Daten haben sich geändert",
  "why.restored": "eine Sicherung wurde wiederhergestellt",
};

export const tAction = createTranslator(en, { de: async () => ({ default: de }) });

export const outcomeText = ({ outcome, why }: Extract<EventOf<"action">, { step: "ended" }>): string =>
  tAction(`stage.${outcome}`) + (outcome === "ok" ? "" : ` (${tAction(`why.${why}`)})`);

/** `name` is the event's author. */
export function describeAction(event: EventOf<"action">, name: string): string | null {
  if (event.step === "started") return null;
  const key = event.step === "resolved" ? (event.happened ? "happened" : "not_happened") : event.step;
  const text = event.step === "ended" ? outcomeText(event) : key !== "ended" && key in en && tAction(key, { name });
  return text ? `${isolate(actionTitle(event.action))}: ${text}` : null;
}
