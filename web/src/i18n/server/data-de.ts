/** Messages about contacts, imports, articles and erasure. */

export default {
  "Each entry {}.": "Jeder Eintrag {*}.",
  "must be a phone number that starts with + and the country code, or a number of `phone_region`":
    "muss eine Telefonnummer mit + und Ländervorwahl oder eine des eingestellten Landes sein",
  "must have a value of 1 to 320 bytes without control characters": "muss 1 bis 320 Bytes ohne Steuerzeichen haben",
  "must not be a masked value": "darf kein maskierter Wert sein",
  "must not be a value that `contacts.ignore` lists": "darf kein Wert sein, den die Kontakterkennung ignoriert",
  "must be of a kind that `contacts.identify` lists": "muss von einer Art sein, die die Kontakterkennung verwendet",
  "must not be a placeholder such as n/a": "darf kein Platzhalter wie „k. A.“ sein",
  "must not be a number that a spreadsheet has rounded, such as 4.91512E+11": "darf keine gerundete Zahl wie 4.91512E+11 sein",
  "`{}` would exceed its limit of {} entries.": "„{}“ würde die Grenze von {} Einträgen überschreiten.",
  "`{}` would exceed its limit of {} bytes.": "„{}“ würde die Grenze von {} Bytes überschreiten.",
  "`identifiers` must not belong to more than one contact.": "Die Kennungen dürfen nicht zu mehreren Kontakten gehören.",
  "{} is too long: the limit is {} characters.": "{-}Die Eingabe ist zu lang: Erlaubt sind {} Zeichen.",
  "{} is too large: the limit is {}.": "{-}Die Eingabe ist zu groß: Erlaubt sind {}.",
  "{} has too many entries: the limit is {}.": "{-}Die Eingabe hat zu viele Einträge: Erlaubt sind {}.",
  "A conversation can have at most {} unread mentions.": "Ein Gespräch kann höchstens {} ungelesene Erwähnungen haben.",
  "A conversation can have at most {} forwards.": "Ein Gespräch kann höchstens {} Weiterleitungen haben.",
  "A conversation or contact can have at most {} tags.": "Ein Gespräch oder Kontakt kann höchstens {} Tags haben.",
  "The new password must differ from the current one.": "Das neue Passwort muss sich vom bisherigen unterscheiden.",
  "The new password must have at least {} characters.": "Das neue Passwort muss mindestens {} Zeichen haben.",
  "`to` must not be before `from`": "Das Ende darf nicht vor dem Beginn liegen",
  "`text{}`: {}": "Text{}: {*}",
  "`text` is empty; it is required, even with `content`": "Der Text darf nicht leer sein",
  '`shortcut` must be one word, such as "ref"': "Das Kürzel muss ein einzelnes Wort sein",
  "Cannot import the file: {}.": "Die Datei lässt sich nicht importieren: {*}.",
  "Nothing was imported: {}.": "Es wurde nichts importiert: {*}.",
  "Nothing was changed: {}": "Es wurde nichts geändert: {*}",
  "Somebody has made a change since the preview. Preview the file again.":
    "Seit der Vorschau hat jemand etwas geändert. Laden Sie die Vorschau erneut.",
  "row {}: {}": "Zeile {}: {*}",
  "rows {}: {}": "Zeilen {}: {*}",
  "rows {} and {} more: {}": "Zeilen {} und {} weitere: {*}",
  "further warnings: {}": "weitere Warnungen: {}",
  "the file is empty; expected a header row and at least one row of data":
    "sie ist leer; erwartet werden eine Kopfzeile und mindestens eine Datenzeile",
  'the file is {}, not CSV; open it in the spreadsheet program and save it as "CSV UTF-8"':
    "sie ist keine CSV-Datei; speichern Sie sie im Tabellenprogramm als „CSV UTF-8“",
  "the file is larger than {} MiB{}": "die Datei ist größer als {} MiB; teilen Sie sie auf",
  "the file has more than {} rows of data; split it": "sie hat mehr als {} Datenzeilen; teilen Sie sie auf",
  "the file has more than {} values; split it, or ignore some columns":
    "sie hat mehr als {} Werte; teilen Sie sie auf oder ignorieren Sie Spalten",
  "row {} has more than {} columns": "Zeile {} hat mehr als {} Spalten",
  "row {} is larger than {} MiB; check it for a quotation mark that is not closed":
    "Zeile {} ist größer als {} MiB; fehlt ein schließendes Anführungszeichen?",
  'row {} opens a quotation mark that is never closed; write "" for one within a quoted value':
    "in Zeile {} fehlt ein schließendes Anführungszeichen",
  "the file has no column `{}`": "sie hat keine Spalte „{}“",
  "the file is a vCard; export the address book as CSV": "sie ist eine vCard; exportieren Sie das Adressbuch als CSV",
  "the workbook has formulas without results; open it in a spreadsheet program and save it":
    "die Arbeitsmappe hat Formeln ohne Ergebnis; öffnen und speichern Sie sie im Tabellenprogramm",
  'the file is damaged, or is a ZIP archive or a workbook of another format (.ods, .numbers, .xlsb); save it as .xlsx or "CSV UTF-8"':
    "sie ist beschädigt oder hat ein anderes Format; speichern Sie sie als .xlsx oder „CSV UTF-8“",
  'the workbook is larger than {} MiB when unpacked; save the sheet as "CSV UTF-8"':
    "die Arbeitsmappe ist entpackt größer als {} MiB; speichern Sie das Blatt als „CSV UTF-8“",
  "columns {} and {} are both `{}`; ignore one of them": "Die Spalten {} und {} sind beide „{}“; ignorieren Sie eine davon",
  "the header (row {}) has no column `{}`; add a header row, or map a column to it":
    "Der Kopfzeile (Zeile {}) fehlt die Spalte „{}“; ergänzen Sie sie oder ordnen Sie eine Spalte zu",
  "skipped, because the account is suspended or inactive; {}": "übersprungen, weil das Konto gesperrt oder inaktiv ist; {*}",
  "to create it anyway, ignore the status column": "ignorieren Sie die Statusspalte, um es trotzdem anzulegen",
  "the team `{}` is ignored; add a queue with that name first":
    "das Team „{}“ wird ignoriert; legen Sie zuerst ein Team mit diesem Namen an",
  "the level must be from 1 to {}, or 0 for none": "die Stufe muss 1 bis {} sein, oder 0 für keine",
  "unknown role `{}`; expected {}": "unbekannte Rolle „{}“; erlaubt sind {}",
  "single sign-on requires a sign-in provider": "Single Sign-on erfordert einen Anmeldedienst",
  "the configuration is read-only, so agents cannot be imported":
    "die Konfiguration ist schreibgeschützt, daher lassen sich keine Agenten importieren",
  "you would no longer be an admin": "Sie wären danach kein Admin mehr",
  "a contact can have at most {} attributes, of {} KiB together":
    "ein Kontakt kann höchstens {} Attribute mit zusammen {} KiB haben",
  "a contact can have at most {} identifiers": "ein Kontakt kann höchstens {} Kennungen haben",
  "the contact is on legal hold, so its values cannot be replaced":
    "der Kontakt muss aufbewahrt werden, daher lassen sich seine Werte nicht ersetzen",
  "`{}` is ignored, because it is a placeholder such as n/a": "„{}“ wird ignoriert, weil es ein Platzhalter wie „k. A.“ ist",
  "a value of `{}` is ignored: it {}": "ein Wert von „{}“ wird ignoriert: Er {*}",
  "the customer number `{}` has many email addresses; if it identifies nobody, clear those cells":
    "die Kundennummer „{}“ hat viele E-Mail-Adressen; leeren Sie diese Zellen, wenn sie niemanden bezeichnet",
  "a phone number or email address that other people share is ignored":
    "eine Telefonnummer oder E-Mail-Adresse, die mehrere Personen teilen, wird ignoriert",
  "{}has no plus sign, which a spreadsheet may have removed; it is read as an international number":
    "{}hat kein Pluszeichen und wird als internationale Nummer gelesen",
  "{}is read as a national number, but a spreadsheet may have removed a plus sign":
    "{}wird als nationale Nummer gelesen; vielleicht fehlt aber ein Pluszeichen",
  "it is a draft or archived": "Entwurf oder archiviert",
  "this kind of file is not imported; use .md, .txt, .html, .csv, .xlsx, .json or .jsonl":
    "dieser Dateityp wird nicht importiert; möglich sind .md, .txt, .html, .csv, .xlsx, .json und .jsonl",
  "it is internal, because `{}` is not understood; correct or remove that field to publish it":
    "intern, weil „{}“ unbekannt ist; korrigieren oder entfernen Sie das Feld, um den Artikel zu veröffentlichen",
  "it is internal because of `{}`; change that to publish it":
    "intern wegen „{}“; ändern Sie das, um den Artikel zu veröffentlichen",
  "it is internal because of `{}`; set the field `internal` to no to publish it":
    "intern wegen „{}“; setzen Sie das Feld „intern“ auf „nein“, um den Artikel zu veröffentlichen",
  "it is internal, because `{}` may hide text; remove that markup or format it as code to publish it":
    "intern, weil „{}“ Text verbergen kann; entfernen Sie das Markup oder formatieren Sie es als Code",
  "it is internal, because it has no text besides markup": "intern, weil der Artikel nur Markup enthält",
  "markup such as `{}` was removed; check the text, or format the markup as code to keep it":
    "Markup wie „{}“ wurde entfernt; prüfen Sie den Text oder formatieren Sie das Markup als Code",
  "the export has more pages than these files; save its other pages too":
    "der Export hat weitere Seiten; speichern Sie auch diese",
  "so many articles would be removed that a page seems to be missing; save every page, or delete those articles first":
    "es scheint eine Seite zu fehlen; speichern Sie alle Seiten, oder löschen Sie die fehlenden Artikel zuerst",
  "it holds one article or recent changes; save the list of all articles":
    "enthält nur einen Artikel oder die letzten Änderungen; speichern Sie die Liste aller Artikel",
  "only one of its sheets was read; save each sheet as a separate file":
    "nur ein Tabellenblatt wurde gelesen; speichern Sie jedes als eigene Datei",
  "it is an unfinished download; complete or delete it": "unvollständiger Download; schließen Sie ihn ab oder löschen Sie ihn",
  "the file has no entries": "die Datei hat keine Einträge",
  "it is not UTF-8 or UTF-16 text; save it as UTF-8": "kein Text in UTF-8 oder UTF-16; speichern Sie die Datei als UTF-8",
  "the text is larger than 64 KiB; split the article": "der Text ist größer als 64 KiB; teilen Sie den Artikel auf",
  "the id `{}` is already used by {}": "die ID „{}“ wird bereits von {} verwendet",
  "invalid JSON: {}": "ungültiges JSON: {}",
  "no articles were found{}": "es wurden keine Artikel gefunden{}",
  "articles are removed only if the whole input is readable{}": "Artikel werden nur entfernt, wenn alle Dateien lesbar sind{}",
  "the header has no column `{}`": "der Kopfzeile fehlt die Spalte „{}“",
  "the article `{}` does not belong only to your units; ask an admin":
    "der Artikel „{}“ gehört nicht nur zu Ihren Einheiten; fragen Sie einen Admin",
  "Copies in freed disk blocks, and in Cassandra's files until they are compacted":
    "Kopien in freigegebenen Datenträgerblöcken sowie in Cassandras Dateien, bis diese verdichtet werden",
  "Search index files of nodes that were down or are listed in search_pending, until those nodes catch up":
    "Suchindexdateien von Knoten, die ausgefallen waren oder oben genannt sind, bis diese aufgeholt haben",
  "Backups, snapshots, bucket versions and disks of removed nodes, until the operator expires them":
    "Sicherungen, Snapshots, Bucket-Versionen und Datenträger entfernter Knoten, bis der Betreiber sie löscht",
  "Copies that integrations and earlier exports received, until their recipients delete them":
    "Kopien in Integrationen und früheren Exporten, bis deren Empfänger sie löschen",
  "Pseudonymous ids, times, statistics, audit entries, and hashes of channel addresses and email content":
    "Pseudonyme IDs, Zeiten, Statistiken, Protokolleinträge sowie Hashes von Kanaladressen und E-Mail-Inhalten",
  "Mentions of the person in other conversations": "Erwähnungen der Person in anderen Gesprächen",
  "Emails in the mail server's backups and recovery folders, and in mailboxes that are not connected":
    "E-Mails in den Sicherungen und Wiederherstellungsordnern des Mailservers sowie in nicht verbundenen Postfächern",
};
