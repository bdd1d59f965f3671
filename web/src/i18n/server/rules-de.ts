/** Errors and warnings about how settings and flow steps fit together. */

export default {
  'a customer of this channel who types their phone number without its country code is not recognized; set `phone_region` in [contacts], for example to "DE"':
    "Kunden dieses Kanals, die ihre Telefonnummer ohne Ländervorwahl angeben, werden nicht erkannt; setzen Sie `contacts.phone_region`, etwa auf „DE“",
  "has no effect; to do without `hours` or `greeting`, remove them from the service":
    "wirkt nicht; um auf `hours` oder `greeting` zu verzichten, entfernen Sie sie aus dem Service",
  "edges know an HS256 secret, and with it can open any customer's current chat; use an ES256 public key":
    "Edges kennen ein HS256-Geheimnis und können damit jeden laufenden Chat öffnen; verwenden Sie einen öffentlichen ES256-Schlüssel",
  "the macro `{}` needs it; change the macro, or agents must skip that step":
    "das Makro „{}“ braucht es; ändern Sie das Makro, sonst müssen Agenten diesen Schritt auslassen",
  "`{}` and `{}`": "`{}` und `{}`",
  "has no effect with a `flow`; add a step with a bot that answers from articles, or use the console's switch":
    "wirkt nicht zusammen mit einem Ablauf; fügen Sie dort einen Bot hinzu, der aus Artikeln antwortet, oder nutzen Sie den Schalter",
  "the rule has no effect: choose an action, such as `assign`, `mention`, `add_tags` or `say`":
    "die Regel bewirkt nichts: Wählen Sie eine Aktion, etwa `assign`, `mention`, `add_tags` oder `say`",
  "has no effect unless `assist` is on": "wirkt nur, wenn `assist` eingeschaltet ist",
  "replies are emailed without the links to continue, rate or unsubscribe; set `public_url` in [messaging] (or the setting messaging.public_url) to the URL at which customers reach the chat":
    "Antworten per E-Mail enthalten keine Links zum Fortsetzen, Bewerten oder Abbestellen; tragen Sie unter `messaging.public_url` ein, wo Kunden den Chat erreichen",
  "customers are not asked for an email address, and see the reply only in the chat; to email it, add [mail]":
    "Kunden werden nicht nach ihrer E-Mail-Adresse gefragt und sehen die Antwort nur im Chat; richten Sie für E-Mails einen [mail] ein",
  "its web customers get no email, because the mailbox `{}` may be another brand's; add an email channel to this service, or choose that mailbox here":
    "Web-Kunden erhalten keine E-Mail, weil das Postfach `{}` einer anderen Marke gehören kann; fügen Sie dem Service einen E-Mail-Kanal hinzu, oder wählen Sie hier dieses Postfach",
  "has no effect, because the flow asks its own questions after the chat, or `survey` has another `key` or other `scores`":
    "wirkt nicht, weil der Ablauf nach dem Chat eigene Fragen stellt oder `survey` eigene Werte hat",
  "reports ignore the answers to step `{}`; list its choices in `survey.scores`, worst first":
    "Berichte ignorieren die Antworten im Schritt „{}“; nennen Sie sie unter `survey.scores`, die schlechteste zuerst",
  "step `{}` saves a rating as `{}`, but reports read `{}`; set `survey.key` and `survey.scores`, or replace the step with ask_rating = true":
    "Schritt „{}“ speichert eine Bewertung als „{}“, Berichte lesen aber „{}“; setzen Sie `survey.key` und `survey.scores`, oder ersetzen Sie den Schritt durch `ask_rating`",
  "is one too many: at most {} tags are allowed": "ist zu viel: Höchstens {} Tags sind erlaubt",
  "is one too many: unit `{}` may have at most {} links": "ist zu viel: „{}“ darf höchstens {} Links haben",
  "its service `{}` is not `async`, so conversations close after minutes of silence and cannot be snoozed; set async = true":
    "der Service „{}“ ist nicht asynchron, daher enden Gespräche nach Minuten der Stille und lassen sich nicht zurückstellen; schalten Sie `async` ein",
  "needs a public URL: add [messaging] with `public_url`, unless every node has the setting messaging.public_url (the chart's publicUrl)":
    "braucht eine öffentliche Adresse: Setzen Sie `messaging.public_url`",
  "deletes conversations, but their customers' contact profiles are kept forever; set `contacts_keep` in [privacy]":
    "löscht Gespräche, aber die Kontakte bleiben für immer gespeichert; setzen Sie `privacy.contacts_keep`",
  "step `{}`: no channel has the template `{}`{}": "Schritt „{}“: Kein Kanal hat die Vorlage „{}“{*}",
  'must name a channel with kind = "email"': "muss einen E-Mail-Kanal nennen",
  "works only in a rule that runs when the customer writes": "wirkt nur in einer Regel, die läuft, wenn der Kunde schreibt",
  "works only in a rule that runs when the conversation enters the inbox":
    "wirkt nur in einer Regel, die läuft, wenn das Gespräch in den Posteingang kommt",
  "cannot be used when a reply is late, because it would hide the conversation":
    "ist bei einer verspäteten Antwort nicht möglich, weil es das Gespräch verbergen würde",
  "requires `from`, or a machine as `sender`, so that it cannot close customers' questions":
    "erfordert `from` oder eine Maschine als `sender`, damit keine Kundenfragen geschlossen werden",
  "requires {}": "erfordert {}",
  "has {} webhooks with `events`, but at most {} may cover one service":
    "hat {} Webhooks mit Ereignissen, erlaubt sind {} je Service",
  "must be at most {}, the largest capacity of an agent of queue `{}`, not {}":
    "darf höchstens {} sein, die größte Kapazität eines Agenten des Teams „{}“, nicht {}",
  "`{}` runs after the chat; name an earlier step": "„{}“ läuft nach dem Chat; wählen Sie einen früheren Schritt",
  "there is no step `{}` in flow `{}`{}": "es gibt keinen Schritt „{}“ im Ablauf „{}“{*}",
  "removing or renaming the channel `{}` fails its pending messages and disconnects its conversations, opt-outs and blocks; to change only what staff see, set `title`":
    "wird der Kanal „{}“ entfernt oder umbenannt, scheitern seine ausstehenden Nachrichten, und Gespräche, Abmeldungen und Sperren verlieren ihre Zuordnung; für einen neuen Anzeigenamen genügt `title`",
  "is not used: add it to `masks` of a service, such as {}":
    "wird nicht verwendet: Wählen Sie sie in einem Service unter `masks` aus",
  "cannot be combined with `{}`{}": "lässt sich nicht mit `{}` kombinieren",
  "cannot be combined with `replace` or `live`: it leaves matches unmasked":
    "lässt sich nicht mit `replace` oder `live` kombinieren, weil Treffer unmaskiert bleiben",
  "must be at most {} distinct, non-empty strings": "darf höchstens {} verschiedene, nicht leere Einträge haben",
  'must be a userdata key such as "{}"{}': "muss ein Datenname wie „{}“ sein",
  'must be a level from 0 to {} or a template, not "{}"': "muss eine Stufe von 0 bis {} oder eine Vorlage sein, nicht „{}“",
  "must map a userdata key to a path in the response, such as {}":
    "muss einem Datennamen einen Pfad in der Antwort zuordnen, etwa {}",
  "requires a [mail] table with `smtp` and `from`": "erfordert einen [mail]",
  "must be a duration of at least 1s, such as {}": "muss eine Dauer von mindestens einer Sekunde sein",
  "there is another step `{}` above; step names must be unique":
    "es gibt bereits einen Schritt „{}“; Namen müssen eindeutig sein",
  "there is no step `{}`{}": "es gibt keinen Schritt „{}“{*}",
  "`{}` is an earlier step; after the chat a flow can only jump forward":
    "„{}“ ist ein früherer Schritt; nach dem Chat kann ein Ablauf nur vorwärts springen",
  '`{}` runs after the chat; use `next = "{}"` to end the chat':
    "„{}“ läuft nach dem Chat; wählen Sie „{}“, um den Chat zu beenden",
  "is allowed only {} the step `{}`": "{-}muss auf der anderen Seite des Schritts „{}“ stehen",
  "is not allowed after the chat, where no customer can be transferred":
    "ist nach dem Chat nicht erlaubt, weil kein Kunde mehr weitergeleitet werden kann",
  "`announce` and `bot` are not allowed after the chat": "`announce` und `bot` sind nach dem Chat nicht erlaubt",
  "loops back to itself without waiting; add a `wait` step":
    "führt ohne Pause zu sich selbst zurück; fügen Sie einen Warteschritt ein",
  "placeholders in choices are not filled in": "Platzhalter in Antworten werden nicht ausgefüllt",
  "a `/` in a variable is encoded as %2F; add `| safe` to insert a trusted path, or `| urlencode` to confirm that it is one segment":
    "ein `/` in einer Variablen wird als %2F kodiert; ergänzen Sie `| safe` für einen vertrauenswürdigen Pfad oder `| urlencode` für ein einzelnes Segment",
  "refers to [{}.{}], which is not defined": "{-}verweist auf „{}“, das es nicht gibt",
  "`{}` is never a result of this step{}": "„{}“ ist nie ein Ergebnis dieses Schritts{*}",
  "`woken` is a reserved name": "„woken“ ist ein reservierter Name",
  "must be a condition such as \"open('office')\": {}": "muss eine Bedingung wie „open('office')“ sein: {*}",
  "has no action: expected one of {}, or `next`": "hat weder eine Aktion noch einen nächsten Schritt",
  "must be at least {} for a `knowledge` bot": "muss bei einem Bot, der aus Artikeln antwortet, mindestens {} sein",
  "`url` names no environment, so customers talk to the agent's draft; append /environments/ID":
    "`url` nennt keine Umgebung, daher sprechen Kunden mit dem Entwurf; hängen Sie /environments/ID an",
  'no intent solves a conversation; list those that do, such as ends = { Goodbye = "solved" }':
    "kein Intent löst ein Gespräch; nennen Sie die gewünschten unter `ends`",
  'only staff see `{}`; set audience = "staff" or remove it':
    "nur Mitarbeiter sehen „{}“; ändern Sie `audience` oder entfernen Sie den Eintrag",
  "`web` is reserved for web chat; choose another name": "„web“ ist für den Web-Chat reserviert; wählen Sie einen anderen Namen",
  "is not allowed: an SMPP account cannot be shared": "ist nicht erlaubt: Ein SMPP-Konto lässt sich nicht teilen",
  "is not allowed: a mailbox cannot be shared": "ist nicht erlaubt: Ein Postfach lässt sich nicht teilen",
  "requires `upstream`, which serves the other customers": "erfordert `upstream` für die übrigen Kunden",
  "may only have the placeholders {} to {}": "darf nur diese Platzhalter enthalten: {} bis {}",
  "has more entries than `text` has placeholders ({})": "hat mehr Einträge, als `text` Platzhalter hat ({})",
  "must name each placeholder of `text` ({})": "muss jeden Platzhalter von `text` benennen ({})",
  "and `header_url` must be set together": "muss zusammen mit `header_url` gesetzt werden",
  "is required, unless `imap_password` or `oauth_client_id` is set":
    "ist erforderlich, wenn weder `imap_password` noch `oauth_client_id` gesetzt ist",
  "must differ from `folder`": "muss sich von `folder` unterscheiden",
  "must name other queues than `{}`; `relax_every` lowers its levels":
    "muss andere Teams als „{}“ nennen; deren Stufen senkt `relax_every`",
  "`{}` is already an overflow queue above": "„{}“ ist bereits als Überlauf eingetragen",
  "must be at least `largest`": "darf nicht kleiner sein als `largest`",
  "must be longer than absent_after": "muss länger sein als `absent_after`",
  "must be at least wrap_up_max": "darf nicht kürzer sein als `wrap_up_max`",
  "{}; it is sent as written": "{*}; der Text wird unverändert gesendet",
  "unknown variable `{}`{} (available: {})": "unbekannte Variable „{}“{*} (verfügbar: {})",
  "unknown filter `{}`": "unbekannter Filter „{}“",
  "unknown field `{}.{}` ({})": "unbekanntes Feld „{}.{}“ ({*})",
  "available: {}": "verfügbar: {}",
  "invalid template: {}": "ungültige Vorlage: {*}",
  "template limit exceeded: {}": "die Vorlage überschreitet eine Grenze: {*}",
  "template failed: {}": "die Vorlage schlug fehl: {*}",
  "invalid TOML: {}": "ungültiges TOML: {}",
  "unknown key{} Allowed: {}": "{-}unbekannter Schlüssel. Erlaubt: {}",
  "is not restored, because its entry no longer exists": "wird nicht wiederhergestellt, weil der Eintrag nicht mehr existiert",
  "the configuration must be at most {} bytes": "die Konfiguration darf höchstens {} Bytes groß sein",
  "the shorter delay applies at once: new, shorter and pending retention periods start to delete data after {} instead of {}":
    "die kürzere Wartezeit gilt sofort: Neue, kürzere und ausstehende Fristen löschen Daten nach {} statt nach {}",
  "{} raises the storage level from {} to {}; earlier releases of Holdfast can then no longer open the store":
    "{-}diese Änderung hebt die Speicherstufe von {} auf {}; ältere Versionen von Holdfast können den Speicher dann nicht mehr öffnen",
  "no agent of the queue `{}` belongs to this unit, so nobody is offered these customers":
    "kein Agent des Teams „{}“ gehört zu dieser Einheit, daher werden diese Kunden niemandem angeboten",
  "customers are sent to it, but it has no agents": "erhält Kunden, hat aber keine Agenten",
  "There is no version {} of the configuration.": "Es gibt keine Version {} der Konfiguration.",
  "A trial must have at most {} actions.": "Ein Probelauf darf höchstens {} Aktionen haben.",
};
