/** Help that replaces the schema's description where that is about the file, by section or `PARENT.KEY`. */

export default {
  "help.flow": "Ein Ablauf bestimmt, was im Chat geschieht: Er begrüßt, stellt Fragen und wählt die Warteschlange.",
  "help.channel": "Kunden schreiben per E-Mail oder Messenger, und Agenten antworten wie im Chat.",
  "help.oneUnit:unit":
    "Wenn Teile Ihres Unternehmens die Gespräche der anderen nicht sehen dürfen, legen Sie für jeden einen Eintrag an.",
  "help.oneUnit:units": "Wählen Sie Ihr Unternehmen, um Zugriff auf seine Gespräche zu gewähren.",
  "help.service": "Ein Service ist ein Chat, den Kunden beginnen können, mit eigenem Widget, Öffnungszeiten und Warteschlange.",
  "help.agent": "Alle, die sich anmelden: Agenten, Supervisoren und Admins.",
  "help.mail": "Der Mailserver für Einladungen, Antworten an abwesende Kunden und Gesprächsprotokolle.",
  "help.mask":
    "Regeln, die vertrauliche Angaben wie Bestellnummern verbergen. Eine Regel gilt, sobald Sie sie in einem Service auswählen.",
  "help.messaging": "Die Adresse, unter der Kunden und Anbieter Holdfast erreichen.",
  "help.privacy": "Wie lange Daten aufbewahrt werden. Ohne Frist wird nichts gelöscht.",
  "help.service_defaults": "Gilt für jeden Service, der diese Einstellungen nicht selbst festlegt.",
  "help.page:import": "Agenten, Kontakte oder Antworten aus einer Tabelle importieren: CSV oder Excel.",
  "help.page:privacy": "Löschung, Auskunft und Sperren für Anfragen nach der DSGVO.",
  "help.page:versions": "Der Verlauf der Änderungen: rückgängig machen oder zurücksetzen.",
  "help.agent.password_hash": "Erforderlich, sofern der Agent nicht eingeladen wird oder Single Sign-on nutzt.",
  "help.key.key_sha256": "Programme senden ihn als Bearer-Token.",
  "help.messaging.public_url":
    "Die Internetadresse Ihres Holdfast, etwa `https://chat.example.com`. Die Person, die es installiert hat, kennt sie.",
  "help.privacy.separate_units":
    "Ein Kunde hat in jeder Einheit einen eigenen Kontakt, außer eine liest die Kontakte der anderen oder `identity_realm` ist gleich.",
  "help.privacy.team_reading":
    "Agenten können alle Gespräche ihrer Einheiten lesen und durchsuchen. Was sie öffnen, wird protokolliert.",
  "help.queue.limit": "Wenn so viele Kunden warten, erfahren weitere, dass die Warteschlange voll ist.",
  "help.hours.open": "Ein Tag kann mehrere Zeiträume haben. Ein Zeitraum darf über Mitternacht reichen.",
  "help.hours.zone": "Geben Sie eine große Stadt ein, etwa Berlin, und wählen Sie aus der Liste.",
  "help.service.title": "Kunden sehen ihn oben im Widget.",
  "help.service.greeting": "Die erste Nachricht, die Kunden erhalten.",
  "help.service.appearance": "Das Erscheinungsbild des Widgets.",
  "help.service.fields": "Kunden werden immer nach Anliegen und Namen gefragt. Agenten sehen die Antworten neben dem Chat.",
  "help.service.leave_message":
    "Wenn geschlossen oder niemand verfügbar ist, hinterlassen Kunden eine Nachricht und erhalten die Antwort später.",
  "help.service.ask_rating": "Bittet nach dem Chat um eine Bewertung. Die Berichte zeigen sie unter Zufriedenheit.",
  "help.service.with_flow": "Behält Öffnungszeiten, Begrüßung und `leave_message` bei, wenn ein Ablauf läuft.",
  "help.service.dispositions": "Die Ergebnisse, aus denen Agenten nach einem Chat wählen. Die Berichte zählen jedes davon.",
  "help.service.resume_by_identity": "Angemeldete Kunden finden ihren offenen Chat auf jedem Gerät.",
  "help.service.track_page": "Zeigt Agenten, auf welcher Seite Ihrer Website der Kunde ist.",
  "help.service.masks": "Was vor dem Speichern verborgen wird. Standardmäßig Kartennummern und IBANs.",
  "help.texts.full": "Wird gesendet, wenn die Warteschlange ihre größte Länge erreicht hat.",
  "help.appearance.logo": "PNG, JPEG, WebP oder SVG. Es wird auf die Kopfzeile des Widgets verkleinert.",
  "help.appearance.accent": "Ihre Markenfarbe. Sie wird angepasst, wo Text schwer lesbar wäre.",
  "help.appearance.headline": "Standardmäßig eine Begrüßung in der Sprache des Kunden.",
  "help.appearance.side": "Wo Ihre Website die Chat-Schaltfläche zeigt.",
} as const;
