import type { ChannelTexts } from "../i18n.ts";

export default {
  add: "Kanal hinzufügen",
  service: "Messaging",
  "service.new": "Der neue Service „{name}“",
  "service.about":
    "Anders als ein Website-Chat hält er Gespräche tagelang offen. Wählen Sie Ihren Ablauf, um auch hier zu fragen und zu verteilen; sonst landen alle Kunden in dieser Warteschlange.",
  "service.belongs": "Diese Einstellungen gehören zum Service „{name}“ und gelten auch für dessen Website-Chat.",
  "service.shared": "Diese Kanäle teilen sie: {channels}.",
  "service.open": "Alle Einstellungen des Service",
  "step.service": "Zeiten und Bot",
  steps: "Schritte der Einrichtung",
  "step.account": "Konto",
  "step.connect": "Verbinden",
  "step.templates": "Vorlagen",
  "step.test": "Testnachricht",
  next: "Weiter: {step}",
  guide: "Wo Sie die Werte finden",
  applyFirst: "Wenden Sie die Änderung an, um fortzufahren. Holdfast prüft dann die Verbindung.",
  unapplied: "Dieser Kanal hat nicht angewendete Änderungen. Prüfungen und Tests nutzen die angewendete Version.",
  check: "Verbindungsprüfung",
  checking: "Das Konto wird beim Anbieter geprüft …",
  "check.again": "Erneut prüfen",
  "check.edit": "Konto bearbeiten",
  passed: "Bestanden:",
  failed: "Fehlgeschlagen:",
  pending: "Ausstehend:",
  webhook: "Nachrichten vom Anbieter an Holdfast senden lassen",
  "webhook.url": "Webhook-URL",
  "webhook.token": "Verifizierungstoken",
  "webhook.fields": "Zu abonnierende Felder",
  register: "Beim Anbieter registrieren",
  "register.meta": "Abonniert dieses Konto für Ihre Meta-App.",
  "register.telegram": "Ein Bot hat nur einen Webhook. Ein anderes System erhält danach keine Nachrichten mehr.",
  "templates.help":
    "Mehr als 24 Stunden nach der letzten Kundennachricht nimmt WhatsApp nur genehmigte Vorlagen an. Wählen Sie aus, welche Agenten senden dürfen, und wenden Sie die Änderung an.",
  "templates.none":
    "Es wurden keine genehmigten Vorlagen gefunden. Sie können sie im WhatsApp Manager anlegen und später hier hinzufügen.",
  "templates.search": "Vorlagen suchen",
  "templates.shown": "{shown} von {count} angezeigt",
  "templates.value": "[Wert {number}]",
  "templates.header": "Öffentliche URL der Datei im Kopf",
  "test.send": "Senden Sie diese Nachricht wie ein Kunde an den Kanal",
  "test.email": "Senden Sie eine E-Mail, die nur diesen Text enthält",
  "test.emailHint": "Die E-Mail muss von einer anderen Adresse kommen und im Posteingang landen, nicht im Spam- oder Prüfordner.",
  "test.help":
    "Kehren Sie dann zu dieser Seite zurück. Holdfast antwortet nur auf diesen Text, der Test stört also keine Kunden. Agenten sehen ihn als gewöhnliches Gespräch.",
  "test.waiting": "Warten auf Ihre Nachricht",
  "test.received": "Ihre Nachricht ist angekommen",
  "test.sending": "Eine Antwort wird gesendet",
  "test.sent": "Der Anbieter hat die Antwort angenommen",
  "test.delivering": "Warten auf eine Bestätigung. Öffnen Sie die Antwort auf Ihrem Telefon.",
  "test.delivered": "Die Antwort wurde zugestellt",
  "test.passed": "Der Kanal funktioniert.",
  "test.noReceipts": "Er sendet keine Zustellbestätigungen. Prüfen Sie daher, ob Sie die Antwort erhalten haben.",
  "test.stuck": "Es passiert nichts?",
  "test.again": "Neuen Test starten",
  email: "Ein Postfach über IMAP und SMTP.",
  "email.guide":
    "Verwenden Sie ein Postfach, das nur Kunden-E-Mails empfängt.\nWählen Sie unten Ihren Anbieter.\nErstellen Sie ein App-Passwort oder, falls nötig, OAuth-Zugangsdaten.",
  whatsapp: "Eine Geschäftsnummer über Metas Cloud API.",
  "whatsapp.guide":
    "Erstellen Sie auf developers.facebook.com eine Business-App mit WhatsApp.\nKopieren Sie beide IDs aus WhatsApp > API-Einrichtung und das App-Secret aus den App-Einstellungen.\nLegen Sie im Business-Portfolio einen Systemnutzer an und erzeugen Sie ein dauerhaftes Token zum Senden und Verwalten.",
  messenger: "Nachrichten an Ihre Facebook-Seite.",
  "messenger.guide":
    "Erstellen Sie auf developers.facebook.com eine Business-App mit Messenger.\nVerbinden Sie in den Messenger-API-Einstellungen die Seite, kopieren Sie ihre ID und erzeugen Sie ihr Token.\nKopieren Sie das App-Secret aus den App-Einstellungen.",
  instagram: "Direktnachrichten an ein professionelles Konto.",
  "instagram.guide":
    "Erlauben Sie in Instagrams Nachrichteneinstellungen den Zugriff für verknüpfte Tools.\nErstellen Sie auf developers.facebook.com eine Business-App mit Instagram.\nFügen Sie in der API-Einrichtung das Konto hinzu und kopieren Sie ID, Instagram-App-Secret und ein Token. Es gilt 60 Tage.",
  telegram: "Ein Telegram-Bot. Er braucht nur ein Token.",
  "telegram.guide": "Senden Sie in Telegram /newbot an @BotFather.\nKopieren Sie das Token aus der Antwort.",
  twilio: "SMS und MMS über eine Twilio-Nummer.",
  "twilio.guide":
    "Kaufen Sie in der Twilio Console eine Nummer mit SMS.\nKopieren Sie die Account SID und das primäre Auth Token.",
  smpp: "Eine direkte Verbindung zu einer SMS-Zentrale.",
  "smpp.guide":
    "Bestellen Sie einen Transceiver-Bind je Knoten, mit Zustellbestätigungen.\nLassen Sie die IP-Adresse jedes Knotens freischalten.",
  apple: "Messages for Business auf Apple-Geräten.",
  "apple.guide":
    "Registrieren Sie im Apple Business Register eine Plattform. Apple vergibt ID und Secret.\nRegistrieren Sie Ihr Unternehmen mit dieser Plattform und kopieren Sie seine ID.",
  wechat: "Nachrichten an ein Servicekonto.",
  "wechat.guide":
    "Kopieren Sie in den Entwicklereinstellungen AppID und ursprüngliche ID und erzeugen Sie ein AppSecret.\nSchalten Sie die IP-Adresse jedes Knotens frei.\nWählen Sie ein Token aus bis zu 32 Buchstaben und Ziffern und lassen Sie WeChat den AES-Schlüssel erzeugen.",
  x: "Direktnachrichten an Ihr Konto.",
  "x.guide":
    "Erstellen Sie in der X Developer Console eine App mit Zugriff auf Direktnachrichten.\nKopieren Sie API-Schlüssel und Secret und erzeugen Sie ein Zugriffstoken mit Secret. Es beginnt mit der Benutzer-ID.\nErlauben Sie im Konto Nachrichtenanfragen von allen.",
  open: "Ihr eigenes System über signierte Anfragen.",
  "open.guide":
    "Geben Sie die URL ein, unter der Ihr System Nachrichten empfängt.\nErzeugen Sie unten ein Secret und hinterlegen Sie es in diesem System.",
  "mailbox.provider": "E-Mail-Anbieter",
  "mailbox.gmail": "Gmail (ungetestet)",
  "mailbox.microsoft": "Microsoft 365 (ungetestet)",
  "mailbox.other": "Anderer",
  "mailbox.gmail.help":
    "Aktivieren Sie im Google-Konto die Bestätigung in zwei Schritten, erstellen Sie ein App-Passwort und geben Sie es unten ein.",
  "mailbox.microsoft.help":
    "Registrieren Sie in Microsoft Entra eine App mit den Berechtigungen IMAP.AccessAsApp und SMTP.SendAsApp und geben Sie ihr Zugriff auf das Postfach.",
  "mailbox.other.help": "Ihr Anbieter nennt seine Server in der Anleitung für Mailprogramme.",
  "mailbox.tenant": "Verzeichnis-ID (Mandant)",
  "mailbox.tenant.help": "Sie steht mit der Client-ID auf der Übersichtsseite der App.",
  "mailbox.share": "Alle E-Mails über dieses Postfach senden",
  "mailbox.share.help": "Auch Einladungen, Gesprächsprotokolle und Antworten an Kunden, die einen Chat verlassen haben.",
} satisfies ChannelTexts;
