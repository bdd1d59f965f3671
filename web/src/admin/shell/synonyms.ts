/** Other words by which people search for a page or setting, in all staff languages. They are never shown. */
export const SYNONYMS: Partial<Record<string, string>> = {
  unit: "business units divisions departments subsidiary tenants Geschäftsbereich Einheiten Abteilung Mandant",
  queue: "departments groups Abteilung Gruppe",
  workbin: "workbins snoozed parked",
  rule: "triggers automations assign distribute round robin escalate filter Auslöser verteilen",
  flow: "menu buttons workflow chatbot Menü",
  agent: "users staff colleagues invite Benutzer Mitarbeiter einladen",
  hours: "business working office schedule Geschäftszeiten",
  service: "website snippet embed install code Webseite einbinden",
  channel: "WhatsApp Telegram SMS Twilio Facebook Messenger Instagram WeChat Apple mailbox Postfach",
  "page:privacy": "erase forget remove delete customer GDPR Kunden löschen vergessen",
  "service.appearance.accent": "colour theme",
  "service.ask_rating": "CSAT feedback",
  "service.leave_message": "offline away",
  "accounts.notify": "notifications digest alerts",
  "accounts.second_factor": "2FA MFA two-factor",
  sign_in: "SSO single sign-on",
};
