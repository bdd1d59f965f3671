/** German. */
import type { ResponsesTexts } from "../i18n.ts";

const de: ResponsesTexts = {
  title: "Standardantworten",
  find: "Antwort finden",
  "new": "Neue Antwort",
  none: "Hier steht keine Antwort.",
  choose: "Wählen Sie eine Antwort oder schreiben Sie eine neue. Am Arbeitsplatz findet man sie mit /.",
  back: "Zurück zur Liste",
  name: "Name",
  "name.taken": "Eine andere Antwort heißt schon {name}. Wählen Sie einen anderen Namen.",
  shortcut: "Kürzel",
  "shortcut.hint": "ein Wort",
  category: "Kategorie",
  optional: "wenn Sie mögen",
  units: "Wer damit antwortet",
  "units.all": "Ohne Auswahl: alle.",
  "units.needed": "Wählen Sie mindestens einen Ihrer Bereiche.",
  text: "Text",
  "text.in": "Text auf {language}",
  "text.needed": "Schreiben Sie einen Text.",
  "language.add": "Sprache hinzufügen",
  names: "{nick} ist der Name der Kundschaft, {agent} der eigene. Eine Sprache ohne Text entfällt.",
  content: "Mit Auswahl, Karten oder Formular",
  foreign: "Sie gehört nicht Ihren Bereichen allein: Admins können sie ändern.",
  save: "Speichern",
  saved: "Gespeichert. Jeder Arbeitsplatz hat sie.",
  unsaved: "Nicht gespeichert",
  discard: "Änderungen verwerfen",
  delete: "Löschen",
  "delete.sure": "Für alle löschen",
  changed: "Jemand hat sie inzwischen geändert: „{text}“ Speichern Sie noch einmal, um das zu ersetzen.",
  deleted: "Jemand hat sie inzwischen gelöscht. Speichern Sie noch einmal, um sie zurückzuholen.",
  version: "Version {version}",
};

export default de;
