/** The texts of macros and of rules in the thread. Pages that show neither do not load them. */

import { createTranslator } from "../../i18n/translate.ts";

const en = {
  "event.rule": "Rule “{title}” ran",
  "event.ruleSkipped": "Rule “{title}” ran, but skipped: {skipped}",
  "event.skipped.tags": "tags",
  "event.skipped.set": "setting data",
  "event.skipped.mention": "notifying a colleague",
  "event.skipped.assign": "assigning (nobody is at work)",
  "event.skipped.queue": "moving to the team",
  "event.skipped.say": "the automatic reply",
  "event.skipped.dismiss": "closing",
  "event.skipped.limit": "all actions and later rules (too many changes at once)",
  "macro.also": "Send will also:",
  "macro.impossible": "{step} (not available here)",
  "macro.blocked": "Nothing was sent, because a step is not possible: {step}. Skip it, or change the macro.",
  "macro.drop": "Skip: {step}",
  "macro.add": "Tag {name}",
  "macro.remove": "Untag {name}",
  "macro.queue": "Move to {name}",
  "macro.agent": "Assign to {name}",
  "macro.snooze": "Snooze",
  "macro.hours": { one: "Snooze for {count} hour", other: "Snooze for {count} hours" },
  "macro.days": { one: "Snooze for {count} day", other: "Snooze for {count} days" },
  "macro.complete": "Complete",
};

const de = {
  "event.rule": "Regel „{title}“ ausgeführt",
  "event.ruleSkipped": "Regel „{title}“ ausgeführt, übersprungen: {skipped}",
  "event.skipped.tags": "Tags",
  "event.skipped.set": "Daten setzen",
  "event.skipped.mention": "Benachrichtigung",
  "event.skipped.assign": "Zuweisung (niemand ist da)",
  "event.skipped.queue": "Wechsel des Teams",
  "event.skipped.say": "automatische Antwort",
  "event.skipped.dismiss": "Schließen",
  "event.skipped.limit": "alle Aktionen und spätere Regeln (zu viele Änderungen auf einmal)",
  "macro.also": "Beim Senden außerdem:",
  "macro.impossible": "{step} (hier nicht verfügbar)",
  "macro.blocked":
    "Nichts wurde gesendet, weil ein Schritt nicht möglich ist: {step}. Lassen Sie ihn aus, oder ändern Sie das Makro.",
  "macro.drop": "Auslassen: {step}",
  "macro.add": "Mit {name} taggen",
  "macro.remove": "Tag {name} entfernen",
  "macro.queue": "Nach {name} verschieben",
  "macro.agent": "{name} zuweisen",
  "macro.snooze": "Zurückstellen",
  "macro.hours": { one: "{count} Stunde zurückstellen", other: "{count} Stunden zurückstellen" },
  "macro.days": { one: "{count} Tag zurückstellen", other: "{count} Tage zurückstellen" },
  "macro.complete": "Abschließen",
};

export const tMacro = createTranslator(en, { de: async () => ({ default: de }) });
