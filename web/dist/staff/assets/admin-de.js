// src/admin/i18n/de.ts
var e = {
	title: "Verwaltung",
	"page.import": "Import",
	"page.audit": "Audit-Log",
	"page.privacy": "Datenschutz",
	"page.failed": "Diese Seite konnte nicht geladen werden. Laden Sie sie neu.",
	loading: "Wird geladen …",
	notAdmin: "Nur Admins können die Konsole verwenden. Bitten Sie einen Admin, Ihrem Konto die Rolle Admin zu geben."
};
export { e as default };
