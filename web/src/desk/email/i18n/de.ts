import type { EmailTexts } from "../i18n.ts";

const de: EmailTexts = {
  bold: "Fett",
  italic: "Kursiv",
  link: "Link",
  bullets: "Aufzählung",
  numbers: "Nummerierte Liste",
  preview: "Vorschau",
  quote: "Zitat",
  signature: "Signatur",
  editSignature: "Eigene Signatur bearbeiten",
  ownSignature: "Ihre Signatur für alle Ihre E-Mails",
  saveSignature: "Speichern",
  defaultSignature: "Die des Postfachs verwenden",
  discard: "Entwurf verwerfen",
  addBcc: "Verborgenen Empfänger hinzufügen",
  missing: "{address} hat die letzte E-Mail geschrieben und erhält diese Antwort nicht.",
  add: "Hinzufügen",
  addHidden: "Als Bcc hinzufügen",
  ours: "{address} ist unser Postfach {title}, das ein eigenes Gespräch erhält. Um ein Gespräch abzugeben, weisen Sie es zu oder übergeben Sie es.",
  unknown: "Der Server hat die E-Mail nicht bestätigt. Senden Sie sie unverändert erneut; sie geht nur einmal hinaus.",
};

export default de;
