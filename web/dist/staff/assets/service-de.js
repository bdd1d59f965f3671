// src/admin/service/i18n/de.ts
var e = {
	snippet: "Widget-Code",
	"snippet.explain": "Fügen Sie diese Zeile in jede Seite ein, die den Chat anbieten soll.",
	"snippet.open": "In neuem Tab ausprobieren",
	"snippet.local": "Diese Adresse funktioniert nur auf dem Rechner, auf dem Holdfast läuft. Fragen Sie für Ihre Website die Person, die es installiert hat, nach einer öffentlichen.",
	"snippet.setUrl": "Öffentliche URL eingeben",
	"preview.applyFirst": "Die Vorschau erscheint wieder, wenn Sie Ihre Änderung anwenden oder verwerfen.",
	noPublicUrl: "Legen Sie die öffentliche URL fest, um das Widget zu sehen und den Code für Ihre Website zu erhalten",
	preview: "Live-Vorschau",
	"preview.closed": "Wenn geschlossen",
	"preview.loading": "Das Widget wird von {url} geladen. Falls es nicht erscheint, prüfen Sie die öffentliche URL.",
	"logo.choose": "Bild auswählen",
	"logo.replace": "Ersetzen",
	"logo.current": "Das aktuelle Logo",
	"logo.tooLarge": "Die Datei ist größer als 5 MB. Wählen Sie eine kleinere.",
	"logo.invalid": "Diese Datei ist kein Bild. Wählen Sie eine PNG-, JPEG-, WebP- oder SVG-Datei.",
	"color.pick": "Farbe auswählen",
	"question.number": "Frage {number}",
	"question.add": "Frage hinzufügen",
	"question.new": "Neue Frage",
	"question.email": "E-Mail-Adresse",
	"question.phone": "Telefonnummer",
	"hours.always": "Immer geöffnet",
	"hours.new": "Neue Öffnungszeiten",
	"hours.edit": "Diese Zeiten bearbeiten",
	"hours.shared": "Änderungen gelten für alle Services und Abläufe mit diesen Zeiten."
};
export { e as default };
