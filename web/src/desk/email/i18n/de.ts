import type { EmailTexts } from "../i18n.ts";

const de: EmailTexts = {
  strong: "Fett",
  em: "Kursiv",
  link: "Link",
  bullets: "Aufzählung",
  numbers: "Nummerierte Liste",
  tools: "Formatierung und Anhänge",
  address: "Adresse des Links",
  apply: "Übernehmen",
  badLink: "Geben Sie eine Web- oder E-Mail-Adresse ein.",
  empty: "Schreiben Sie eine Nachricht, oder hängen Sie eine Datei an.",
  quote: "Zitat",
  signature: "Signatur",
  editSignature: "Eigene Signatur bearbeiten",
  ownSignature: "Ihre Signatur für dieses Postfach",
  saveSignature: "Speichern",
  defaultSignature: "Die des Postfachs verwenden",
  discard: "Entwurf verwerfen",
  addBcc: "Verborgenen Empfänger hinzufügen",
  missing: "{address} hat die letzte E-Mail geschrieben und erhält diese Antwort nicht.",
  add: "Hinzufügen",
  addHidden: "Als Bcc hinzufügen",
  ours: "{address} ist unser Postfach {title}, das ein eigenes Gespräch erhält. Um ein Gespräch abzugeben, weisen Sie es zu oder übergeben Sie es.",
};

export default de;
