/** The texts of invitations and of an agent's account. */

import { createTranslator, type Texts } from "../../i18n/translate.ts";

const en = {
  "invite.title": "Invite a colleague",
  "invite.email": "Email address",
  "invite.nick": "Name",
  "invite.nickHint": "as customers see it",
  "invite.role": "Role",
  "invite.unit": "Unit",
  "invite.queues": "Teams",
  "invite.send": "Invite",
  "invite.exists": "This colleague already has an account. To send a new link, open them in the list and select Account access.",
  "role.agent": "Agent: answers customers",
  "role.supervisor": "Supervisor: also monitors colleagues",
  "role.admin": "Admin: also changes settings",
  "account.title": "Account access",
  "account.password": "Password",
  "account.factor": "Two-step verification",
  "password.none": "Signs in with a company account",
  "password.disabled": "The account is disabled",
  "password.temporary": "Not chosen yet",
  "password.set": "Set",
  "password.noEmail": "Without an email address, this colleague cannot use “Forgot password?”.",
  "password.noResets":
    "“Forgot password?” needs a mail server under Channels, and the address of the staff pages under Account settings.",
  "link.local":
    "This link opens only on this computer. For other computers, enter the address of the staff pages under Account settings, and create a new link.",
  "link.invite": "Send invitation",
  "link.reset": "Send reset link",
  "link.sending": "Creating the link…",
  "link.sent": "An email was sent to {name}. You can also pass on the link yourself.",
  "link.copy": "No email was sent. Copy this link and give it to {name}.",
  "link.failed": "The mail server failed: {error}",
  "link.label": "Link",
  "link.expires": "Anyone with the link can choose the password. It works once, until {time}.",
  "factor.on": "On",
  "factor.off": "Off",
  "factor.due": "Must be set up at the next sign-in",
  "factor.reset": "Reset",
  "factor.resetTitle": "Reset two-step verification",
  "factor.resetExplain":
    "This removes the app and the recovery codes of {name}, and signs them out everywhere. Make sure that the request really comes from them.",
};

const de: Texts<typeof en> = {
  "invite.title": "Kollegen einladen",
  "invite.email": "E-Mail-Adresse",
  "invite.nick": "Name",
  "invite.nickHint": "wie Kunden ihn sehen",
  "invite.role": "Rolle",
  "invite.unit": "Einheit",
  "invite.queues": "Teams",
  "invite.send": "Einladen",
  "invite.exists": "Diese Person hat schon ein Konto. Für einen neuen Link öffnen Sie sie in der Liste und wählen „Kontozugang“.",
  "role.agent": "Agent: antwortet Kunden",
  "role.supervisor": "Supervisor: beobachtet auch die Kollegen",
  "role.admin": "Administrator: ändert auch Einstellungen",
  "account.title": "Kontozugang",
  "account.password": "Passwort",
  "account.factor": "Zweistufige Anmeldung",
  "password.none": "Meldet sich mit dem Firmenkonto an",
  "password.disabled": "Das Konto ist deaktiviert",
  "password.temporary": "Noch nicht gewählt",
  "password.set": "Festgelegt",
  "password.noEmail": "Ohne E-Mail-Adresse kann diese Person „Passwort vergessen?“ nicht nutzen.",
  "password.noResets":
    "„Passwort vergessen?“ braucht einen Mailserver unter „Kanäle“ und die Adresse der Mitarbeiterseiten unter „Kontoeinstellungen“.",
  "link.local":
    "Dieser Link funktioniert nur auf diesem Computer. Tragen Sie für andere die Adresse der Mitarbeiterseiten unter „Kontoeinstellungen“ ein und erstellen Sie einen neuen Link.",
  "link.invite": "Einladung senden",
  "link.reset": "Link zum Zurücksetzen",
  "link.sending": "Der Link wird erstellt…",
  "link.sent": "Eine E-Mail an {name} wurde gesendet. Sie können den Link auch selbst weitergeben.",
  "link.copy": "Es wurde keine E-Mail gesendet. Kopieren Sie diesen Link und geben Sie ihn an {name} weiter.",
  "link.failed": "Fehler des Mailservers: {error}",
  "link.label": "Link",
  "link.expires": "Wer den Link hat, kann das Passwort wählen. Er gilt einmal, bis {time}.",
  "factor.on": "An",
  "factor.off": "Aus",
  "factor.due": "Muss bei der nächsten Anmeldung eingerichtet werden",
  "factor.reset": "Zurücksetzen",
  "factor.resetTitle": "Zweistufige Anmeldung zurücksetzen",
  "factor.resetExplain":
    "Dies entfernt die App und die Wiederherstellungscodes von {name} und meldet alle Geräte ab. Vergewissern Sie sich, dass die Bitte wirklich von dieser Person kommt.",
};

export const t = createTranslator(en, { de: async () => ({ default: de }) });
