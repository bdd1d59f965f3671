import { Fn as e, In as t, Sr as n, Zt as r, ar as i, b as a, gn as o, rr as s, wn as c } from "./shared.js";
import { f as l, m as u, p as d, t as f } from "./center.js";
import { n as p } from "./Copy.js";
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
}, g = s(m, { de: async () => ({ default: h }) });
// src/admin/accounts/LinkResult.tsx
function _({ link: { agent: e, url: t, expires_at: a, emailed_to: o, email_error: s } }) {
	let c = new Date(a).toLocaleString(i.value, {
		dateStyle: "medium",
		timeStyle: "short"
	});
	return r(n, { children: [
		r("p", {
			role: "status",
			children: o ? g("link.sent", { name: o }) : g("link.copy", { name: e })
		}),
		s && r("p", {
			class: "error-line",
			children: g("link.failed", { error: s })
		}),
		r(p, {
			text: t,
			label: g("link.label")
		}),
		r("p", {
			class: "soft",
			children: g("link.expires", { time: c })
		})
	] });
}
// src/admin/accounts/requests.ts
var v = (t) => o("POST /v1/admin/agents/{agent}/link", {
	path: { agent: t },
	body: {
		staff_url: e.href,
		language: a()
	},
	timeoutMs: f
});
async function y(n, r) {
	let { version: i, entries: a } = await l("accounts"), o = [{
		section: "agent",
		name: n,
		create: !0,
		set: {
			...r,
			temporary_password: !0
		},
		password: t() + t()
	}];
	!/^(.*\.)?localhost$|^127\.|^\[::1]$/.test(e.hostname) && !a[0]?.values?.staff_url && o.push({
		section: "accounts",
		set: { staff_url: e.href }
	});
	let s = {
		"If-Match": String(i),
		"Idempotency-Key": t()
	}, p = await u(c("POST /v1/admin/config/changes", {
		header: s,
		body: { edits: o },
		timeoutMs: f
	}));
	d(p.version);
}
export { g as i, v as n, _ as r, y as t };
