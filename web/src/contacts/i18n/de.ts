/** German. */
import type { ContactTexts } from "../i18n.ts";

const de: ContactTexts = {
  unnamed: "Kontakt ohne Namen",
  verified: "Verifiziert",
  unverified: "Nicht verifiziert",
  menu: "Aktionen für den Kontakt",
  save: "Speichern",
  showMore: "Mehr anzeigen",
  notRouted: "Die Kontaktdaten sind ausgeblendet, weil Ihnen dieses Gespräch nicht zugeteilt wurde.",
  summaryOnly: "Verlauf und Notizen sehen Sie, während Sie ein Gespräch dieses Kontakts bearbeiten.",

  "language.inferred": "{name} (automatisch)",
  "language.unknown": "Automatisch",
  "field.identity": "Anmeldung",
  "field.channel": "Adresse",
  "field.customer": "Kundennr.",
  "field.email": "E-Mail",
  "field.phone": "Telefon",
  "field.name": "Name",
  "field.subject": "Betreff",
  "field.page": "Seite",
  "field.language": "Sprache",

  "tags.title": "Tags des Kontakts",
  "tags.add": "Kontakt taggen",
  "links.unverified": "Der Kunde ist nicht verifiziert. Prüfen Sie seine Identität, bevor Sie Kontodaten nennen.",

  "history.title": "Kontaktverlauf",
  "history.open": "Offen:",

  "notes.title": "Kontaktnotizen",
  "notes.add": "Hinzufügen",
  "notes.addLong": "Kontaktnotiz hinzufügen",
  "privacy.menu": "Datenschutz",
  "privacy.holds": "Löschsperre setzen",
  "privacy.export": "Exportieren",
  "privacy.erasure": "Löschen",
  "notes.text": "Notiz zu diesem Kontakt",
  "notes.delete": "Notiz löschen",
  "notes.confirm": "Endgültig löschen",

  "edit.title": "Kontakt bearbeiten",
  "edit.attributes": "Attribute",
  "edit.attributeKey": "Name des Attributs",
  "edit.attributeValue": "Wert des Attributs",
  "edit.attributeAdd": "Attribut hinzufügen",
  "edit.identifiers": "Kennungen",
  "edit.identifierKey": "Art der Kennung",
  "edit.identifierValue": "Wert der Kennung",
  "edit.identifierAdd": "Kennung hinzufügen",
  "edit.remove": "{name} entfernen",

  "find.label": "Name, E-Mail, Telefon oder Kundennummer",
  "find.results": "Kontakte",
  "find.count": { one: "{count} Kontakt gefunden", other: "{count} Kontakte gefunden" },
  "find.none": "Kein anderer Kontakt gefunden. Geben Sie einen Namen, eine Adresse oder eine Nummer ein.",

  "link.title": "Anderem Kontakt zuordnen",
  "link.hint": "Nur dieses Gespräch wird verschoben. Der Kunde gilt danach als verifiziert; prüfen Sie vorher seine Identität.",
  "link.go": "Zuordnen",
  "link.named": "Gespräch mit {name} zuordnen",

  replaced: "korrigiert von {value}",
  "duplicates.title": "Mögliche Dubletten",
  "members.title": "Zusammengeführte Kontakte",
  "members.split": "Trennen",

  "merge.find": "Mit anderem Kontakt zusammenführen",
  "merge.next": "Weiter",
  "merge.title": "Kontakte zusammenführen",
  "merge.hint": "Kennungen, Notizen und Verlauf werden zusammengeführt. Mit „Trennen“ machen Sie das rückgängig.",
  "merge.survivor": "Kontakt, der erhalten bleibt",
  "merge.current": "Dieser Kontakt",
  "merge.value": "{name}: Wert, der erhalten bleibt",
  "merge.go": "Zusammenführen",
};

export default de;
