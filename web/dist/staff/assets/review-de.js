// src/channels/review/de.ts
var e = {
	title: "Nach nicht lesbaren E-Mails suchen: {title}",
	help: "Öffnen Sie diese in einem Mailprogramm. Was Sie dort verschieben oder löschen, verschwindet aus der Liste.",
	none: "Es gibt nichts zu prüfen.",
	loading: "Das Postfach wird geprüft …",
	failed: "Das Postfach ist nicht erreichbar. Versuchen Sie es später erneut.",
	more: "Ältere E-Mails anzeigen",
	folder: "Ordner: {folder}",
	too_large: "Größer als 40 MB",
	too_complex: "Zu viele Teile",
	malformed: "Beschädigt",
	unreadable: "Beschädigt oder zu viele Teile",
	no_sender: "Keine Absenderadresse",
	own_address: "Von Ihrer eigenen Adresse gesendet",
	unknown_bounce: "Zustellbericht zu einer unbekannten E-Mail",
	rejected: "Konnte nicht gespeichert werden",
	unavailable: "Der Mailserver kann sie nicht öffnen"
};
export { e as default };
