import { Bn as e, Cr as t, Kn as n, Mn as r, Vr as i, fn as a, lt as o, tr as s, xr as c } from "./shared.js";
import { n as l } from "./Copy.js";
import { A as u, O as d, g as f, k as p } from "./words.js";
// src/admin/accounts/i18n.ts
var m = {
	"invite.title": "Invite a colleague",
	"invite.email": "Email address",
	"invite.nick": "Name",
	"invite.nickHint": "as customers see it",
	"invite.role": "Role",
	"invite.unit": "Unit",
	"invite.queues": "Queues",
	"invite.send": "Invite",
	"invite.exists": "This colleague already has an account. To send a new link, open them in the list and select Account access.",
	"role.agent": "Agent: answers customers",
	"role.supervisor": "Supervisor: also monitors the team",
	"role.admin": "Admin: also changes settings",
	"account.title": "Account access",
	"account.password": "Password",
	"account.factor": "Two-step verification",
	"password.none": "Signs in with a company account",
	"password.temporary": "Not chosen yet",
	"password.set": "Set",
	"password.noEmail": "Without an email address, this colleague cannot use “Forgot password?”.",
	"password.noResets": "“Forgot password?” needs a mail server under Channels, and the address of the staff pages under Account settings.",
	"link.local": "This link opens only on this computer. For other computers, enter the address of the staff pages under Account settings, and create a new link.",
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
	"factor.resetExplain": "This removes the app and the recovery codes of {name}, and signs them out everywhere. Make sure that the request really comes from them."
}, h = {
	"invite.title": "Teammitglied einladen",
	"invite.email": "E-Mail-Adresse",
	"invite.nick": "Name",
	"invite.nickHint": "wie Kunden ihn sehen",
	"invite.role": "Rolle",
	"invite.unit": "Einheit",
	"invite.queues": "Warteschlangen",
	"invite.send": "Einladen",
	"invite.exists": "Diese Person hat schon ein Konto. Für einen neuen Link öffnen Sie sie in der Liste und wählen „Kontozugang“.",
	"role.agent": "Agent: antwortet Kunden",
	"role.supervisor": "Supervisor: beobachtet auch das Team",
	"role.admin": "Administrator: ändert auch Einstellungen",
	"account.title": "Kontozugang",
	"account.password": "Passwort",
	"account.factor": "Zweistufige Anmeldung",
	"password.none": "Meldet sich mit dem Firmenkonto an",
	"password.temporary": "Noch nicht gewählt",
	"password.set": "Festgelegt",
	"password.noEmail": "Ohne E-Mail-Adresse kann diese Person „Passwort vergessen?“ nicht nutzen.",
	"password.noResets": "„Passwort vergessen?“ braucht einen Mailserver unter „Kanäle“ und die Adresse der Teamseiten unter „Kontoeinstellungen“.",
	"link.local": "Dieser Link funktioniert nur auf diesem Computer. Tragen Sie für andere die Adresse der Teamseiten unter „Kontoeinstellungen“ ein und erstellen Sie einen neuen Link.",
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
	"factor.resetExplain": "Dies entfernt die App und die Wiederherstellungscodes von {name} und meldet alle Geräte ab. Vergewissern Sie sich, dass die Bitte wirklich von dieser Person kommt."
}, g = c(m, { de: async () => ({ default: h }) }), _ = ({ hostname: e }) => /^(.*\.)?localhost$|^127\.|^\[::1]$/.test(e), v = (e) => r("POST /v1/admin/agents/{agent}/link", {
	path: { agent: e },
	body: {
		staff_url: n.href,
		language: o()
	},
	timeoutMs: f
});
async function y(t, r) {
	let { version: i, entries: a } = await d("accounts"), o = [{
		section: "agent",
		name: t,
		create: !0,
		set: {
			...r,
			temporary_password: !0
		},
		password: s() + s()
	}];
	!_(n) && !a[0]?.values?.staff_url && o.push({
		section: "accounts",
		set: { staff_url: n.href }
	});
	let c = {
		"If-Match": String(i),
		"Idempotency-Key": s()
	}, l = await u(e("POST /v1/admin/config/changes", {
		header: c,
		body: { edits: o },
		timeoutMs: f
	}));
	p(l.version);
}
// src/admin/accounts/LinkResult.tsx
function b({ link: { agent: e, url: n, expires_at: r, emailed_to: o, email_error: s } }) {
	let c = new Date(r).toLocaleString(t.value, {
		dateStyle: "medium",
		timeStyle: "short"
	});
	return a(i, { children: [
		a("p", {
			role: "status",
			children: o ? g("link.sent", { name: o }) : g("link.copy", { name: e })
		}),
		s && a("p", {
			class: "error-line",
			children: g("link.failed", { error: s })
		}),
		a(l, {
			text: n,
			label: g("link.label")
		}),
		_(new URL(n)) && a("p", { children: g("link.local") }),
		a("p", {
			class: "soft",
			children: g("link.expires", { time: c })
		})
	] });
}
export { g as i, y as n, v as r, b as t };
