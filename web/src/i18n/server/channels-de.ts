/** Results of channel and integration checks. */

export default {
  "{}has a value that would be masked, such as an IBAN. Remove it, or ask an administrator for a masking exception{}":
    "Die Nachricht enthält einen Wert, der maskiert würde, etwa eine IBAN. Entfernen Sie ihn, oder bitten Sie einen Administrator um eine Ausnahme von der Maskierung.",
  "The active configuration has no such channel. Apply the change first.":
    "Diesen Kanal gibt es noch nicht. Wenden Sie zuerst die Änderung an.",
  "This node cannot read the channel's secret files. Its log names the file.":
    "Dieser Knoten kann die Geheimnisdateien des Kanals nicht lesen. Sein Log nennt die Datei.",
  "Check that the channel's service is open, and that its flow does not close the conversation.":
    "Prüfen Sie, ob der Service des Kanals geöffnet ist und sein Ablauf das Gespräch nicht beendet.",
  "Look up the code in the provider's documentation.": "Schlagen Sie den Code in der Dokumentation des Anbieters nach.",
  "The test message did not arrive.": "Die Testnachricht ist nicht angekommen.",
  "Look up the code in Meta's list of error codes.": "Schlagen Sie den Code in der Dokumentation des Anbieters nach.",
  "The reply was not delivered. {}": "Die Antwort wurde nicht zugestellt. {*}",
  "The reason is `{}`{}.": "Der Grund ist „{}“{}.",
  "Check the last error in the channel's status, and the node's log.":
    "Prüfen Sie den letzten Fehler im Status des Kanals und das Log des Knotens.",
  "The reply was not sent in time.": "Die Antwort wurde nicht rechtzeitig gesendet.",
  "Open the conversation on your phone, and subscribe to all the fields of the webhook settings.":
    "Öffnen Sie das Gespräch auf Ihrem Telefon und abonnieren Sie alle Felder des Webhooks.",
  "Ask the provider to enable delivery receipts, and check `receipt_ids`.":
    "Lassen Sie den Anbieter Zustellberichte einschalten und prüfen Sie `receipt_ids`.",
  "No receipt arrived for the reply.": "Für die Antwort kam kein Zustellbericht.",
  "Requests arrived with an invalid signature. Compare the channel's secret with the provider's, and `messaging.public_url` with the URL that you entered there.":
    "Anfragen hatten eine ungültige Signatur. Vergleichen Sie das Geheimnis und `messaging.public_url` mit den Angaben beim Anbieter.",
  "The channel is shared, so your message may have gone to `upstream`. Try another phone, or raise `share`.":
    "Der Kanal wird geteilt, Ihre Nachricht ging daher vielleicht an `upstream`. Nehmen Sie ein anderes Telefon oder erhöhen Sie `share`.",
  "Other messages arrived. Start the test again, and send exactly its phrase.":
    "Andere Nachrichten sind angekommen. Starten Sie den Test neu und senden Sie genau seinen Text.",
  "Check that you wrote to the channel's own number or address, and that the provider routes it to this account.":
    "Prüfen Sie, ob Sie an die Nummer oder Adresse des Kanals geschrieben haben und der Anbieter sie diesem Konto zuordnet.",
  "Enter the webhook settings at the provider, and check that the channel's IDs are those of the account that you wrote to.":
    "Tragen Sie den Webhook beim Anbieter ein und prüfen Sie, ob die IDs zum angeschriebenen Konto gehören.",
  "Set `messaging.public_url` to the public listener's URL, with a valid certificate, and let your proxy forward /channels/ to that listener.":
    "Setzen Sie `messaging.public_url` auf die öffentliche Adresse mit gültigem Zertifikat. Ihr Proxy muss /channels/ weiterleiten.",
  "The webhook URL reaches this channel.": "Die Webhook-URL erreicht diesen Kanal.",
  "The webhook URL does not reach this channel from this machine: {}":
    "Die Webhook-URL erreicht diesen Kanal vom Server aus nicht: {*}",
  "it responded with {}, and did not check the signature.": "Sie antwortete mit {} und prüfte die Signatur nicht.",
  "{} accepted the credentials.": "{} hat die Zugangsdaten akzeptiert.",
  "{} rejected the credentials.": "{} hat die Zugangsdaten abgelehnt.",
  "In Apple Business Register, enter this URL as the base URL of your messaging platform. Apple appends /message to it.":
    "Tragen Sie diese URL im Apple Business Register als Basis-URL Ihrer Plattform ein. Apple hängt /message an.",
  "Check `msp_id`, `secret`, and that the business is linked to your platform.":
    "Prüfen Sie `msp_id`, `secret` und ob das Unternehmen mit Ihrer Plattform verknüpft ist.",
  "The token belongs to {}.": "Das Token gehört zu {}.",
  "The token belongs to the account {}, which is not the channel's `{}`.":
    "Das Token gehört zum Konto {}, das nicht zu `{}` passt.",
  "Correct `{}`, or use {}.": "Korrigieren Sie `{}` oder verwenden Sie das Token dieser Seite oder dieses Kontos.",
  "The account is subscribed to all webhook fields.": "Das Konto hat alle Webhook-Felder abonniert.",
  "The account is not subscribed to: {}.": "Das Konto hat nicht abonniert: {}.",
  "Run `holdfast channel try NAME --register`.{}": "Wählen Sie unter Verbinden „Beim Anbieter registrieren“.{*}",
  " That URL then gets no more updates.": " Jene URL erhält dann keine Nachrichten mehr.",
  "In Meta's app dashboard, open {}, enter the URL and the verify token, and subscribe to the fields.":
    "Öffnen Sie im App-Dashboard von Meta {}, tragen Sie URL und Token ein und abonnieren Sie die Felder.",
  "Meta does not know this `{}`, or the token has no access to it.":
    "Meta kennt diese `{}` nicht, oder das Token hat keinen Zugriff darauf.",
  "Copy `{}` again, and give the token access to that account.":
    "Kopieren Sie `{}` erneut und geben Sie dem Token Zugriff auf dieses Konto.",
  "Run the check again later.": "Wiederholen Sie die Prüfung später.",
  "The app secret belongs to the token's app.": "Das App-Geheimnis gehört zur App des Tokens.",
  "The app secret does not belong to the token's app, so webhooks would be rejected.":
    "Das App-Geheimnis gehört nicht zur App des Tokens, Webhooks würden daher abgelehnt.",
  "Copy `app_secret` from App settings > Basic of the app that issued the token.":
    "Kopieren Sie `app_secret` aus App settings > Basic der App, die das Token ausgestellt hat.",
  "The token has access to {} ({}).": "Das Token hat Zugriff auf {} ({}).",
  "No app is subscribed to the business account, so Meta sends no webhooks.":
    "Keine App hat das Unternehmenskonto abonniert, daher sendet Meta keine Webhooks.",
  "Apps subscribed to the business account: {}.": "Apps, die das Unternehmenskonto abonniert haben: {}.",
  "Approved templates: {}.": "Genehmigte Vorlagen: {}.",
  "Configure the middleware to post to this URL, signed with the channel's `secret`.":
    "Lassen Sie die Middleware an diese URL senden, signiert mit `secret`.",
  "The middleware accepted a signed request.": "Die Middleware hat eine signierte Anfrage angenommen.",
  "The middleware rejected the signature.": "Die Middleware hat die Signatur abgelehnt.",
  "Give the middleware the channel's `secret` and `signature`, and check both clocks.":
    "Geben Sie der Middleware `secret` und `signature` des Kanals und prüfen Sie beide Uhren.",
  "The middleware is not at this URL.": "Die Middleware ist unter dieser URL nicht erreichbar.",
  "Correct the channel's `url`. Redirects are not followed.": "Korrigieren Sie `url`. Weiterleitungen werden nicht verfolgt.",
  "Telegram rejected the webhook URL.": "Telegram hat die Webhook-URL abgelehnt.",
  "Set `messaging.public_url` to a public https:// URL on port 443, 80, 88 or 8443.":
    "Setzen Sie `messaging.public_url` auf eine öffentliche https://-URL mit Port 443, 80, 88 oder 8443.",
  "The bot has no webhook.": "Der Bot hat keinen Webhook.",
  "The bot's webhook is another URL.": "Der Webhook des Bots ist eine andere URL.",
  "The webhook does not receive every kind of update.": "Der Webhook erhält nicht alle Arten von Nachrichten.",
  "Telegram cannot deliver to the webhook: {}": "Telegram erreicht den Webhook nicht: {}",
  "Check the public URL and its certificate. After a change of token, run `holdfast channel try NAME --register`.":
    "Prüfen Sie die öffentliche URL und ihr Zertifikat. Registrieren Sie den Kanal nach einem Tokenwechsel erneut.",
  "The webhook is registered.": "Der Webhook ist registriert.",
  "Telegram rejected the bot token.": "Telegram hat das Token des Bots abgelehnt.",
  "Copy the token from BotFather into the channel's `token`.": "Kopieren Sie das `token` von BotFather.",
  'In the Twilio Console, enter the whole URL as the number\'s webhook for "A message comes in", or under Integration of its Messaging Service.':
    "Tragen Sie in der Twilio Console die ganze URL bei der Nummer unter „A message comes in“ oder beim Messaging Service unter „Integration“ ein.",
  "Set `from` to one of the account's numbers, with its plus sign and country code.":
    "Setzen Sie `from` auf eine Nummer des Kontos, mit + und Ländervorwahl.",
  "The account does not own the number in `from`.": "Die Nummer unter `from` gehört nicht zum Konto.",
  "The account owns the number.": "Die Nummer gehört zum Konto.",
  "The number cannot send MMS.": "Die Nummer kann keine MMS senden.",
  "Remove `mms = true`.": "Schalten Sie `mms` aus.",
  "Set the number's messaging webhook to {}": "Setzen Sie den Webhook der Nummer auf {}",
  "The number's webhook is this channel.": "Der Webhook der Nummer ist dieser Kanal.",
  "The number's webhook is not this channel.": "Der Webhook der Nummer ist nicht dieser Kanal.",
  "Twilio will not retry the number's webhook.": "Twilio wiederholt Aufrufe dieses Webhooks nicht.",
  "WeChat accepted the credentials and this node's IP address.":
    "WeChat hat die Zugangsdaten und die IP-Adresse dieses Knotens akzeptiert.",
  "In the account's server configuration, enter this URL with the channel's `token` and `aes_key`, choose secure mode and XML, and enable it.":
    "Tragen Sie in der Serverkonfiguration des Kontos diese URL, `token` und `aes_key` ein, wählen Sie den sicheren Modus und XML und aktivieren Sie sie.",
  'Give the app the permission "Read and write and Direct message", then generate a new access token.':
    "Geben Sie der App das Recht „Read and write and Direct message“ und erzeugen Sie ein neues Token.",
  'Set `user_id` to "{}", or use the access token of the intended account.':
    "Setzen Sie `user_id` auf „{}“ oder verwenden Sie das Token des gewünschten Kontos.",
  "The access token belongs to another account.": "Das Token gehört zu einem anderen Konto.",
  "The access token cannot use direct messages.": "Das Token erlaubt keine Direktnachrichten.",
  "Serve `messaging.public_url` on port 443.": "Stellen Sie `messaging.public_url` auf Port 443 bereit.",
  "X does not accept a webhook URL with a port.": "X akzeptiert keine Webhook-URL mit Port.",
  "Check `consumer_key`, `consumer_secret`, `token`, `token_secret` and the node's clock.":
    "Prüfen Sie `consumer_key`, `consumer_secret`, `token`, `token_secret` und die Uhr des Knotens.",
  "Register this URL as a webhook of your app in the X Developer Console, then subscribe the account to these events. The URL must not have a port.":
    "Registrieren Sie diese URL in der X Developer Console als Webhook Ihrer App und abonnieren Sie diese Ereignisse. Die URL darf keinen Port haben.",
  "The channel is registered at the provider.": "Der Kanal ist beim Anbieter registriert.",
  "Checking the credentials": "Die Prüfung der Zugangsdaten",
  Registering: "Die Registrierung",
  "{} failed: {}": "{*} schlug fehl: {*}",
  "{} failed: the provider did not respond.": "{*} schlug fehl: Der Anbieter hat nicht geantwortet.",
  "Renew it, and update `token_expires`.": "Erneuern Sie es und ändern Sie `token_expires`.",
  "The token expires on {}.": "Das Token läuft am {} ab.",
  "Enter the webhook URL at the provider yourself, as shown below.":
    "Tragen Sie die Webhook-URL wie unten gezeigt selbst beim Anbieter ein.",
  "Compare the channel's IDs, credentials and `api_url` with those that the provider shows.":
    "Vergleichen Sie IDs, Zugangsdaten und `api_url` mit den Angaben des Anbieters.",
  "Check `api_url`, and that the node can reach the provider through your firewall or proxy.":
    "Prüfen Sie `api_url` und ob der Knoten den Anbieter durch Firewall oder Proxy erreicht.",
  "The SMTP server accepted the connection and any configured login.":
    "Der SMTP-Server hat die Verbindung und eine etwaige Anmeldung akzeptiert.",
  "The IMAP server accepted the login.": "Der IMAP-Server hat die Anmeldung akzeptiert.",
  "Check that no rule or other program moves email in this mailbox, and test again.":
    "Stellen Sie sicher, dass keine Regel und kein Programm E-Mails in diesem Postfach verschiebt, und testen Sie erneut.",
  "A test email was not found in the folder {}.": "Eine Test-E-Mail wurde im Ordner {} nicht gefunden.",
  "A test email was moved to the review and the processed folder, and deleted.":
    "Eine Test-E-Mail wurde in beide Zielordner verschoben und gelöscht.",
  "If {} is your mail server, enter it as `authentication_server`.":
    "Wenn {} Ihr Mailserver ist, tragen Sie ihn unter `authentication_server` ein.",
  "If the mailbox is at Microsoft 365, set `microsoft_authentication`.":
    "Liegt das Postfach bei Microsoft 365, schalten Sie `microsoft_authentication` ein.",
  "Let your mail server check DMARC, and enter its name as `authentication_server`.":
    "Lassen Sie Ihren Mailserver DMARC prüfen und tragen Sie ihn unter `authentication_server` ein.",
  "Sender authentication is off, so all senders are unverified. {}":
    "Die Absenderprüfung ist aus, alle Absender sind daher unbestätigt. {*}",
  "Sender authentication was not checked, because the mailbox has no email yet.":
    "Die Absenderprüfung wurde nicht getestet, weil das Postfach noch leer ist.",
  "Recent email has the authentication results of your mail server.":
    "Neue E-Mails enthalten die Prüfergebnisse Ihres Mailservers.",
  "No recent email has the authentication results of the configured server.":
    "Keine neue E-Mail enthält Prüfergebnisse des eingetragenen Servers.",
  "Most recent email fails the DMARC check, and is treated as forged.":
    "Die meisten neuen E-Mails bestehen die DMARC-Prüfung nicht und gelten als gefälscht.",
  "If email passes a filter before your mail server, set `behind_filter`.":
    "Ist Ihrem Mailserver ein Filter vorgeschaltet, schalten Sie `behind_filter` ein.",
  "The SMTP server accepted a test email to the mailbox itself.":
    "Der SMTP-Server hat eine Test-E-Mail an das Postfach angenommen.",
  "This node has not opened the bind yet.": "Dieser Knoten ist noch nicht mit der SMS-Zentrale verbunden.",
  "This node is bound to the SMS center as a transceiver.": "Dieser Knoten ist mit der SMS-Zentrale verbunden.",
  "The bot responded to a test message.": "Der Bot hat auf eine Testnachricht geantwortet.",
  "The model called a tool, received its result, and replied: {}":
    "Das Modell hat ein Tool aufgerufen, dessen Ergebnis erhalten und geantwortet: {}",
  "The webhook accepted a signed test event.": "Der Webhook hat ein signiertes Testereignis angenommen.",
  "The mail server accepted the connection and any credentials. No email was sent.":
    "Der Mailserver hat die Verbindung und etwaige Zugangsdaten akzeptiert. Es wurde keine E-Mail gesendet.",
};
