import type { PreferenceTexts } from "../i18n.ts";

const de: PreferenceTexts = {
  "view.save": "Ansicht speichern",
  "view.name": "Name",
  "view.hint": "Eine Ansicht mit demselben Namen wird ersetzt. Alle sehen nur die Gespräche, die sie lesen dürfen.",
  "view.for": "Für wen",
  "view.own": "Nur für mich",
  "view.unit": "Alle in {unit}",
  "view.delete": "Ansicht löschen",
  "view.deleteOwn": "Die Ansicht „{name}“ löschen? Ihre Gespräche bleiben.",
  "view.deleteShared": "Die Ansicht „{name}“ für alle löschen? Ihre Gespräche bleiben.",
  title: "Benachrichtigungen",
  save: "Speichern",
  push: "Dieses Gerät über meine Gespräche und Erwähnungen benachrichtigen",
  "push.hint": "Das geht auch, wenn Holdfast geschlossen ist, zeigt weder Namen noch Nachrichten und endet mit dem Abmelden.",
  "push.off": "Ein Admin kann Push-Nachrichten in den Kontoeinstellungen einschalten.",
  "push.unsupported":
    "Push-Nachrichten brauchen eine https-Adresse. Wählen Sie auf dem iPhone zuerst Teilen › Zum Home-Bildschirm und öffnen Sie Holdfast dort.",
  "push.failed":
    "Dieses Gerät kann nicht benachrichtigt werden. Erlauben Sie Holdfast in seinen Einstellungen Benachrichtigungen und versuchen Sie es erneut.",
  "email.none":
    "Sie erhalten keine E-Mails über neue Arbeit, weil Ihr Konto keine E-Mail-Adresse hat. Ein Admin kann sie unter Personen eintragen.",
  quiet: "Ruhezeiten",
  "quiet.hint": "Push-Nachrichten und E-Mails über neue Arbeit warten bis zu ihrem Ende.",
  "quiet.from": "Von",
  "quiet.until": "Bis",
  "quiet.days": "Und ganztägig am",
  "quiet.zone": "Zeitzone",
};

export default de;
