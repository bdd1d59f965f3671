/** The texts of the account forms. */

import type { ProblemDetails } from "../../api/index.ts";
import { staffErrorText } from "../../i18n/staff/errors.ts";
import { createTranslator, type Texts } from "../../i18n/translate.ts";

const en = {
  back: "Back to sign-in",
  continue: "Continue",
  wait: { one: "Too many attempts. Try again in a minute.", other: "Too many attempts. Try again in {count} minutes." },
  "forgot.title": "Reset your password",
  "forgot.explain": "We will email you a link to choose a new password.",
  "forgot.send": "Send link",
  "forgot.sentTitle": "Check your email",
  "forgot.sent":
    "If this account exists and has an email address, a link is on its way. It works for one hour. If nothing arrives, ask an admin.",
  "forgot.askAdmin": "Ask an admin to reset your password. This installation does not send reset emails.",
  "link.checking": "Checking your link…",
  "link.invalidTitle": "This link no longer works",
  "link.invalid": "The link has expired or was already used. Sign in with your password, or ask for a new link.",
  "link.welcome": "Welcome, {name}",
  "link.choose": "Choose a password for {name}.",
  "link.replaces": "This browser is signed in as {name}. All its tabs will switch to the other account.",
  "code.label": "Code",
  "code.enter": "Enter the code from your authenticator app, or a recovery code.",
  "code.lost": "Lost both? An admin can reset two-step verification for you.",
  "code.verify": "Verify",
  "code.noKey": "The server cannot check codes from apps at the moment. Use a recovery code, or ask an admin.",
  "code.wrong": "The code is incorrect or was already used. Try the next one.",
  "factor.title": "Two-step verification",
  "factor.off": "Two-step verification is off. With it, signing in also takes a code from an app on your phone.",
  "factor.on": {
    one: "Two-step verification is on. You have 1 recovery code left.",
    other: "Two-step verification is on. You have {count} recovery codes left.",
  },
  "factor.provider": "You sign in with your company account. Set up two-step verification there.",
  "factor.required": "Your admin requires two-step verification.",
  "factor.add": "Set up",
  "factor.replace": "Replace app",
  "factor.renew": "New recovery codes",
  "factor.renewExplain": "Your current recovery codes will stop working.",
  "factor.remove": "Turn off",
  "factor.removeExplain": "Your password alone will be enough to sign in.",
  "enroll.title": "Set up your authenticator app",
  "enroll.password": "Confirm your password first. When you finish, your other devices are signed out.",
  "enroll.scan": "Scan this with an authenticator app on your phone.",
  "enroll.qr": "QR code for your authenticator app",
  "enroll.manual": "Or type this key into the app:",
  "enroll.code": "6-digit code from the app",
  "enroll.current": "Code from your previous app, or a recovery code",
  "recovery.title": "Save your recovery codes",
  "recovery.explain":
    "If you lose your phone, each code replaces the app once. Keep them in a safe place; they are not shown again.",
  "recovery.download": "Download",
  "recovery.saved": "I have saved them",
};

const de: Texts<typeof en> = {
  back: "Zurück zur Anmeldung",
  continue: "Weiter",
  wait: {
    one: "Zu viele Versuche. Bitte warten Sie eine Minute.",
    other: "Zu viele Versuche. Bitte warten Sie {count} Minuten.",
  },
  "forgot.title": "Passwort zurücksetzen",
  "forgot.explain": "Wir senden Ihnen per E-Mail einen Link, mit dem Sie ein neues Passwort wählen.",
  "forgot.send": "Link senden",
  "forgot.sentTitle": "Prüfen Sie Ihr Postfach",
  "forgot.sent":
    "Wenn dieses Konto existiert und eine E-Mail-Adresse hat, ist ein Link unterwegs. Er gilt eine Stunde. Falls nichts ankommt, wenden Sie sich an einen Administrator.",
  "forgot.askAdmin":
    "Bitten Sie einen Administrator, Ihr Passwort zurückzusetzen. Diese Installation versendet dafür keine E-Mails.",
  "link.checking": "Ihr Link wird geprüft…",
  "link.invalidTitle": "Dieser Link gilt nicht mehr",
  "link.invalid":
    "Der Link ist abgelaufen oder wurde schon verwendet. Melden Sie sich mit Ihrem Passwort an oder fordern Sie einen neuen Link an.",
  "link.welcome": "Willkommen, {name}",
  "link.choose": "Wählen Sie ein Passwort für {name}.",
  "link.replaces": "Dieser Browser ist als {name} angemeldet. Alle seine Tabs wechseln zum anderen Konto.",
  "code.label": "Code",
  "code.enter": "Geben Sie den Code aus Ihrer Authenticator-App oder einen Wiederherstellungscode ein.",
  "code.lost": "Beides verloren? Ein Administrator kann die zweistufige Anmeldung zurücksetzen.",
  "code.verify": "Bestätigen",
  "code.noKey":
    "Der Server kann App-Codes zurzeit nicht prüfen. Nutzen Sie einen Wiederherstellungscode oder fragen Sie einen Administrator.",
  "code.wrong": "Der Code ist falsch oder wurde schon verwendet. Versuchen Sie den nächsten.",
  "factor.title": "Zweistufige Anmeldung",
  "factor.off":
    "Die zweistufige Anmeldung ist aus. Mit ihr brauchen Sie zum Anmelden auch einen Code aus einer App auf Ihrem Telefon.",
  "factor.on": {
    one: "Die zweistufige Anmeldung ist an. Sie haben noch 1 Wiederherstellungscode.",
    other: "Die zweistufige Anmeldung ist an. Sie haben noch {count} Wiederherstellungscodes.",
  },
  "factor.provider": "Sie melden sich mit Ihrem Firmenkonto an. Richten Sie die zweistufige Anmeldung dort ein.",
  "factor.required": "Ihr Admin verlangt die zweistufige Anmeldung.",
  "factor.add": "Einrichten",
  "factor.replace": "App ersetzen",
  "factor.renew": "Neue Wiederherstellungscodes",
  "factor.renewExplain": "Ihre bisherigen Wiederherstellungscodes werden ungültig.",
  "factor.remove": "Ausschalten",
  "factor.removeExplain": "Zum Anmelden genügt dann Ihr Passwort.",
  "enroll.title": "Authenticator-App einrichten",
  "enroll.password": "Bestätigen Sie zuerst Ihr Passwort. Nach der Einrichtung sind Ihre anderen Geräte abgemeldet.",
  "enroll.scan": "Scannen Sie dies mit einer Authenticator-App auf Ihrem Telefon.",
  "enroll.qr": "QR-Code für Ihre Authenticator-App",
  "enroll.manual": "Oder geben Sie diesen Schlüssel in die App ein:",
  "enroll.code": "6-stelliger Code aus der App",
  "enroll.current": "Code aus der bisherigen App oder Wiederherstellungscode",
  "recovery.title": "Wiederherstellungscodes sichern",
  "recovery.explain":
    "Wenn Sie Ihr Telefon verlieren, ersetzt jeder Code die App einmal. Bewahren Sie sie sicher auf; sie werden nicht noch einmal angezeigt.",
  "recovery.download": "Herunterladen",
  "recovery.saved": "Ich habe sie gesichert",
};

export const t = createTranslator(en, { de: async () => ({ default: de }) });

export function accountErrorText(problem: ProblemDetails): string {
  if (problem.code === "too_many_attempts") return t("wait", { count: Math.ceil((problem.retry_ms || 1) / 60_000) });
  if (problem.code === "internal" && problem.field === "code") return t("code.noKey");
  if (problem.code === "link_invalid") return t("link.invalid");
  return problem.code === "wrong_code" ? t("code.wrong") : staffErrorText(problem);
}
