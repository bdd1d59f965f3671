/** The texts of single sign-on. */

import { createTranslator, type Texts } from "../../i18n/translate.ts";

const en = {
  continue: "Continue with {title}",
  admins: "Administrator sign-in",
  or: "or use a password",
  finishing: "Signing you in…",
  insecure: "Single sign-on requires HTTPS. Open this page at its https:// address.",
  unavailable: "The identity provider is unavailable. Try again in a moment.",
  stale: "This sign-in has expired or was started in another tab. Please try again.",
  blocked: "The browser blocked the sign-in window. Allow pop-ups for this site and try again.",
  denied: "The identity provider did not sign you in.",
  noGroup: "Your account has no access to Holdfast.",
  rejected: "Sign-in failed.",
  silent: "The server is not responding. Try again in a moment.",
  unconfirmed: "The server did not confirm the sign-out. To be sure, sign in and out again.",
};

const de: Texts<typeof en> = {
  continue: "Weiter mit {title}",
  admins: "Anmeldung für Administratoren",
  or: "oder mit Passwort",
  finishing: "Sie werden angemeldet…",
  insecure: "Single Sign-on erfordert HTTPS. Öffnen Sie diese Seite über ihre https://-Adresse.",
  unavailable: "Der Identitätsanbieter ist nicht erreichbar. Versuchen Sie es gleich noch einmal.",
  stale: "Diese Anmeldung ist abgelaufen oder wurde in einem anderen Tab begonnen. Bitte versuchen Sie es erneut.",
  blocked: "Der Browser hat das Anmeldefenster blockiert. Erlauben Sie Pop-ups für diese Seite und versuchen Sie es erneut.",
  denied: "Der Identitätsanbieter hat Sie nicht angemeldet.",
  noGroup: "Ihr Konto hat keinen Zugriff auf Holdfast.",
  rejected: "Die Anmeldung ist fehlgeschlagen.",
  silent: "Der Server antwortet nicht. Versuchen Sie es gleich noch einmal.",
  unconfirmed: "Der Server hat die Abmeldung nicht bestätigt. Melden Sie sich zur Sicherheit noch einmal an und ab.",
};

export const tSso = createTranslator(en, { de: async () => ({ default: de }) });
