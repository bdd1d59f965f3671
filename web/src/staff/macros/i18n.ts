import { createTranslator } from "../../i18n/translate.ts";

const en = {
  "macro.also": "Send will also:",
  "macro.held": "Not done, because the reply was not sent:",
  "macro.notDone": "Not done. Send again to do it:",
  "macro.impossible": "{step} (not available here)",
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
  "macro.also": "Beim Senden außerdem:",
  "macro.held": "Nicht erledigt, weil die Antwort nicht gesendet wurde:",
  "macro.notDone": "Nicht erledigt. Erneutes Senden holt es nach:",
  "macro.impossible": "{step} (hier nicht verfügbar)",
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
