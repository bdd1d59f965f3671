/** Errors in a single value of the configuration. */

export default {
  "is missing": "fehlt",
  "is empty": "ist leer",
  "is too large": "ist zu groß",
  "does not exist": "existiert nicht",
  "must not be empty": "darf nicht leer sein",
  "already exists; choose another name": "existiert bereits; wählen Sie einen anderen Namen",
  "; did you mean `{}`?": "; meinten Sie „{}“?",
  "did you mean `{}`?": "meinten Sie „{}“?",
  "must be an integer from {} to {}, not {}": "muss eine ganze Zahl von {} bis {} sein, nicht {}",
  "must be a duration from {} to {}, such as {}, not {}": "muss eine Dauer von {} bis {} sein",
  'must be a size from {} to {}, such as "10MiB", not {}': "muss eine Größe von {} bis {} sein",
  "must be `file:NAME`, where NAME is a file in secrets.directory: letters, digits, `-`, `_` and `.`, without a path and without a leading dot":
    "muss `file:NAME` lauten; der Dateiname besteht aus Buchstaben, Ziffern, `-`, `_` und `.`, ohne Pfad und ohne Punkt am Anfang",
  "looks like a reference: write `file:NAME`, in lowercase and without spaces":
    "sieht wie ein Verweis aus: Schreiben Sie `file:NAME`, klein und ohne Leerzeichen",
  'this secret is stored and exported in plain text; put it in a file in secrets.directory and write "file:NAME"':
    "dieses Geheimnis wird im Klartext gespeichert und exportiert; legen Sie es in einer Datei auf dem Server ab und schreiben Sie `file:NAME`",
  "must be 1 to {} bytes long, not {}": "muss 1 bis {} Bytes lang sein, nicht {}",
  "must be 1 to {} bytes long": "muss 1 bis {} Bytes lang sein",
  "must be at most {} bytes long, not {}": "darf höchstens {} Bytes lang sein, nicht {}",
  "must be distinct codes of 1 to 64 characters": "die Einträge müssen verschieden und 1 bis 64 Zeichen lang sein",
  "must be a string of 1 to {} bytes, or one for each language, such as {}": "muss in jeder Sprache 1 bis {} Bytes lang sein",
  "must be one of {}, not `{}`{}": "muss einer der Werte {} sein, nicht „{}“{*}",
  "must have at most {} entries": "darf höchstens {} Einträge haben",
  "must have at most {} characters": "darf höchstens {} Zeichen haben",
  "must be at most {}": "darf höchstens {} sein",
  "must be one word": "muss ein einzelnes Wort sein",
  "there is no {} `{}`{} ({})": "{-}„{}“ gibt es nicht{*}",
  "must list each kind at most once": "darf jede Art nur einmal nennen",
  "must list at most {} values": "darf höchstens {} Werte nennen",
  'must be a two-letter country code such as "DE" or "GB", not "{}"':
    "muss ein Ländercode aus zwei Buchstaben wie „DE“ sein, nicht „{}“",
  'must start with a literal HTTP or HTTPS origin, as in "https://crm.example.com/accounts/{{ contact.customer }}"':
    "muss mit einer festen Adresse wie „https://crm.example.com/“ beginnen",
  'must be the name of an HTTP header, such as "api-key"': "muss der Name eines HTTP-Headers sein, etwa „api-key“",
  'must be a one-word result, such as "solved" or "agent"': "muss ein Ergebnis aus einem Wort sein, etwa „solved“ oder „agent“",
  "must be a single line, as the provider issued it": "muss eine einzelne Zeile sein, wie vom Anbieter ausgegeben",
  "must be ASCII without spaces, as the provider issued it":
    "muss aus ASCII-Zeichen ohne Leerzeichen bestehen, wie vom Anbieter ausgegeben",
  "must be the `private_key` value of the service account's JSON file: a PEM key with line breaks":
    "muss der private Schlüssel aus der JSON-Datei des Dienstkontos sein: PEM mit Zeilenumbrüchen",
  "must be `whsec_` followed by 24 to 64 random bytes in Base64; generate one with: echo whsec_$(openssl rand -base64 24)":
    "muss aus `whsec_` und 24 bis 64 zufälligen Bytes in Base64 bestehen",
  'must be an absolute URL, such as "https://example.com/holdfast"':
    "muss eine vollständige URL sein, etwa „https://example.com/holdfast“",
  'must be an SMTP URL, such as "smtp://mail.example.com:587"': "muss eine SMTP-URL sein, etwa „smtp://mail.example.com:587“",
  "has an invalid query: `tls` must be required, opportunistic or none":
    "hat einen ungültigen Parameter: `tls` muss required, opportunistic oder none sein",
  'must be one path segment of letters, digits and -, such as "genesys"; v1, chat and pages are reserved':
    "muss ein Pfadsegment aus Buchstaben, Ziffern und - sein; v1, chat und pages sind reserviert",
  'must be the URL of the existing GMS server, such as "https://gms.example.com/genesys"':
    "muss die URL des bisherigen GMS-Servers sein",
  "must be an email address, such as {}": "muss eine E-Mail-Adresse sein, etwa {}",
  "must be one email address, such as ann@example.com": "muss genau eine E-Mail-Adresse sein, etwa ann@example.com",
  'must list event types, such as ["message", "closed"]': "muss Ereignistypen nennen, etwa „message“ oder „closed“",
  "`{}` is not an event type{}": "„{}“ ist kein Ereignistyp{*}",
  "is invalid: {}": "ist ungültig: {*}",
  'must be a date such as "2027-03-01"': "muss ein Datum wie „2027-03-01“ sein",
  "must have no query, fragment or credentials": "darf keine Parameter, kein Fragment und keine Zugangsdaten enthalten",
  "providers and browsers require https://": "Anbieter und Browser verlangen https://",
  "must be the ID as the provider shows it: letters, digits, `-`, `_` and `.`":
    "muss die ID sein, wie der Anbieter sie zeigt: Buchstaben, Ziffern, `-`, `_` und `.`",
  "is required: one secret, or the new and the old one during a rotation":
    "ist erforderlich: ein Geheimnis, oder beim Wechsel das neue und das alte",
  "must be at most two secrets: the new and the old one": "darf höchstens zwei Geheimnisse enthalten: das neue und das alte",
  'must be a host such as "cdn.example.com", "*.example.com" or "files:8080", not a URL':
    "muss ein Host wie „cdn.example.com“ oder „*.example.com“ sein, keine URL",
  'must be a number such as "+15550100123", a short code, or a name of up to 11 characters':
    "muss eine Nummer wie „+4915112345678“, eine Kurzwahl oder ein Name mit bis zu 11 Zeichen sein",
  'must be a day such as "2027-03-01", or a time such as "2027-03-01T09:00:00Z"':
    "muss ein Tag wie „2027-03-01“ oder ein Zeitpunkt wie „2027-03-01T09:00:00Z“ sein",
  'must be a URL without credentials, such as "imaps://imap.example.com"':
    "muss eine URL ohne Zugangsdaten sein, etwa „imaps://imap.example.com“",
  'must be an address such as "form@example.com"': "muss eine Adresse wie „form@example.com“ sein",
  "must be ASCII text without quotes, backslashes, `%` and `*`":
    "muss ASCII-Text ohne Anführungszeichen, Backslash, `%` und `*` sein",
  "must be the token from BotFather: digits, a colon and a key":
    "muss das Token von BotFather sein: Ziffern, ein Doppelpunkt und ein Schlüssel",
  "must be the EncodingAESKey: 43 letters and digits": "muss der EncodingAESKey sein: 43 Buchstaben und Ziffern",
  'must be a URL with a port, such as "smpp://smsc.example.com:2775"':
    "muss eine URL mit Port sein, etwa „smpp://smsc.example.com:2775“",
  "must be ASCII characters without spaces": "muss aus ASCII-Zeichen ohne Leerzeichen bestehen",
  "is longer than the 8 characters that SMPP allows, so some SMS centers reject it":
    "ist länger als die 8 Zeichen, die SMPP erlaubt; manche SMS-Zentralen lehnen das ab",
  "must be a PKCS #8 key in PEM{}": "muss ein PKCS-#8-Schlüssel im PEM-Format sein",
  "must be the whole JSON key file of a service account": "muss die ganze JSON-Schlüsseldatei eines Dienstkontos sein",
  "must not be at localhost, because Safari's push service rejects that":
    "darf nicht auf localhost liegen, weil Safaris Push-Dienst das ablehnt",
  'must be a contact such as "mailto:ops@example.com" or "https://example.com"':
    "muss ein Kontakt wie „mailto:ops@example.com“ oder „https://example.com“ sein",
  "must list 2 to {} answers, worst first": "muss 2 bis {} Antworten nennen, die schlechteste zuerst",
  "must be one of the scores ({}), not `{}`": "muss eine der Bewertungen ({}) sein, nicht „{}“",
  'must be an IANA time zone such as "Europe/Berlin" or "UTC"': "muss eine Zeitzone wie „Europe/Berlin“ oder „UTC“ sein",
  '{}, not "{}"': "{*}, nicht „{}“",
  "must be a name of 1 to 64 characters a-z, 0-9, -{}": "muss ein Name aus 1 bis 64 Zeichen sein: a-z, 0-9, -{}",
  "must require at most {} skills": "darf höchstens {} Skills verlangen",
  "must be a color such as #0b5f74": "muss eine Farbe wie #0b5f74 sein",
  "must be an https:// URL, or a data: URL of a PNG, JPEG or WebP image in Base64":
    "muss eine https://-URL oder ein PNG-, JPEG- oder WebP-Bild sein",
  'must be media types such as "image/*", "application/pdf" or "*/*" for all':
    "muss Medientypen wie „image/*“ oder „application/pdf“ nennen, oder „*/*“ für alle",
  "must be a unique name of 1 to 64 characters a-z, 0-9, -": "muss ein eindeutiger Name aus 1 bis 64 Zeichen sein: a-z, 0-9, -",
  "must have 1 to {} entries for the kind `choice`, and none for other kinds":
    "braucht bei einer Auswahl 1 bis {} Einträge, sonst keine",
  "must be a shared secret or a public key in PEM, not a private key":
    "muss ein gemeinsames Geheimnis oder ein öffentlicher PEM-Schlüssel sein, kein privater",
  "must have at least 32 characters; generate it with `openssl rand -base64 32`": "muss mindestens 32 zufällige Zeichen haben",
  "must list at least one unit; the first is the home unit":
    "muss mindestens eine Einheit nennen; die erste ist die Stammeinheit",
  "must list at most {} queues": "darf höchstens {} Teams nennen",
  "must list at least one of agent, supervisor, admin": "muss mindestens eine Rolle nennen",
  "cannot combine `maintenance` with other roles": "ein Wartungsschlüssel kann keine weitere Rolle haben",
  "cannot combine `bot` with other roles{}": "ein Bot kann keine weitere Rolle haben",
  "must be the provider's https:// URL; http:// is allowed only for localhost":
    "muss die https://-URL des Anbieters sein; http:// ist nur für localhost erlaubt",
  '"{}" is not a date: write year, month and day, such as "2026-12-25"':
    "„{}“ ist kein Datum: Schreiben Sie Jahr, Monat und Tag, etwa „2026-12-25“",
  "{}ends when it begins{}": "Beginn und Ende müssen verschieden sein",
  "{}needs a start time and an end time{}": "braucht eine Anfangs- und eine Endzeit",
  "the secret file `{}` {}": "die Geheimnisdatei „{}“ {*}",
  "does not exist in {}": "existiert nicht in {}",
  "cannot be read, because the node has no secrets.directory":
    "ist nicht lesbar, weil der Server kein Verzeichnis für Geheimnisse hat",
  "the secret file `{}` is invalid: its content {}": "die Geheimnisdatei „{}“ ist ungültig: Ihr Inhalt {*}",
  "contains the placeholder `(hidden)`, which matches no stored value; type the whole value":
    "enthält den Platzhalter „(hidden)“; geben Sie den ganzen Wert ein",
  "the password must have at least {} characters, and at most {} bytes":
    "das Passwort muss mindestens {} Zeichen und darf höchstens {} Bytes haben",
};
