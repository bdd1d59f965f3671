import { Cn as e, Dn as t, Mn as n, Q as r, Sr as i, Y as a, br as o, cr as s, et as c, fn as l, ot as u, pn as d, q as f, xr as p } from "./shared.js";
// src/routing/i18n.ts
var m = p({
	"routing.title": "Routing of {name}",
	"routing.whyWaiting": "Why still waiting",
	"routing.whyAgent": "Why this agent",
	"routing.none": "This conversation is not waiting, and has not been offered to an agent.",
	"routing.position": "Position {position} in {queue}.",
	"routing.estimate": "Estimated wait: {time}.",
	"routing.prefers": "Reserved for {name} for another {time}.",
	"routing.targets": "Open to {targets}.",
	"routing.next": "Expands to {target} in {time}.",
	"routing.eligible": "Eligible agents: {eligible} of {signedIn} signed in",
	"routing.nobody": "No agent of these queues is signed in.",
	"routing.chosen": {
		one: "The only eligible agent, idle for {idle}.",
		other: "Best match of {count} eligible agents, idle for {idle}."
	},
	"routing.skills": "Skills: {skills}.",
	"routing.tier": "Tier {tier} ({queue}), with {ahead} ahead in the queue.",
	"routing.runnerUp": "Runner-up: {name}.",
	"routing.preferred": "The customer's preferred agent.",
	"routing.unknown": "No reasons were stored for this offer.",
	"routing.skipped": "Skipped {name}: {cause}",
	"cause.other_unit": "In another unit",
	"cause.participant": "Already in the conversation",
	"cause.skills": "Lacks the required skills",
	"cause.not_ready": "Unavailable",
	"cause.at_capacity": "At capacity",
	"cause.paused": "In a cooldown or pause",
	"cause.not_preferred": "Not the preferred agent",
	"cause.declined": "Declined or missed it",
	"cause.lower_levels": "Lower skill levels",
	"cause.higher_load": "Higher load",
	"outcome.open": "Offered",
	"outcome.accepted": "Accepted",
	"outcome.declined": "Declined",
	"outcome.timed_out": "Missed",
	"outcome.withdrawn": "Withdrawn",
	loading: "Loading…"
}, { de: () => o(() => import("./routing-de.js"), [], import.meta.url) }), h = 3e3;
function g({ session: e, name: t, onClose: a }) {
	let { data: o, problem: s } = c(() => n("GET /v1/sessions/{session}/routing", { path: { session: e } }), e, Math.floor(f.value / h)), { value: d } = o, p = s.value ? r(s.value) : "";
	return l(u, {
		title: m("routing.title", { name: i(t) }),
		error: p,
		onClose: a,
		children: [
			!d && !p && l("p", {
				class: "soft",
				children: m("loading")
			}),
			d?.waiting && l(v, { wait: d.waiting }),
			d && d.decisions.length > 0 && l("section", {
				class: "routing",
				children: [l("h3", { children: m("routing.whyAgent") }), d.decisions.toReversed().map((e) => l(y, { decision: e }, e.seq))]
			}),
			d && !d.waiting && d.decisions.length === 0 && l("p", { children: m("routing.none") })
		]
	});
}
var _ = ({ queue: n, skills: r }) => {
	let a = t(r);
	return i(a ? `${e(n)} (${a})` : e(n));
};
function v({ wait: t }) {
	let { position: n, queue: r, wait_s: o, prefer: s, next_tier: c, signed_in: u } = t, f = [...new Map(t.tiers.map((e) => [e.queue, e])).values()];
	return l("section", {
		class: "routing",
		children: [
			l("h3", { children: m("routing.whyWaiting") }),
			l("p", { children: [
				m("routing.position", {
					position: n,
					queue: i(e(r))
				}),
				" ",
				o !== null && m("routing.estimate", { time: a(o) })
			] }),
			s?.agent && l("p", { children: m("routing.prefers", {
				name: i(d(s.agent)),
				time: a(s.remaining_s)
			}) }),
			l("p", { children: [
				m("routing.targets", { targets: f.map(_).join(", ") }),
				" ",
				c && m("routing.next", {
					target: _(c.tier),
					time: a(c.in_s)
				})
			] }),
			l("p", { children: l("b", { children: u ? m("routing.eligible", {
				eligible: t.eligible,
				signedIn: u
			}) : m("routing.nobody") }) }),
			t.excluded.map(({ cause: e, agents: t }) => l("p", {
				class: "row",
				children: [l("span", {
					class: "grow",
					children: m(`cause.${e}`)
				}), t]
			}, e))
		]
	});
}
function y({ decision: n }) {
	let { at: r, agent: o, queue: c, outcome: u, reasons: f, runner_up: p, skipped: h } = n, g = t(f?.levels), _ = f?.tier ? [
		m("routing.chosen", {
			count: f.eligible,
			idle: a(f.idle_s)
		}),
		g && m("routing.skills", { skills: g }),
		m("routing.tier", {
			tier: f.tier,
			queue: i(e(c)),
			ahead: f.ahead
		}),
		p && m("routing.runnerUp", { name: i(d(p)) })
	] : [m(f ? "routing.preferred" : "routing.unknown")];
	return l("div", {
		class: "decision",
		children: [
			l("p", {
				class: "row",
				children: [l("b", {
					class: "grow cut",
					dir: "auto",
					children: d(o ?? "")
				}), l("span", {
					class: "soft",
					children: [
						m(`outcome.${u}`),
						", ",
						s(Date.parse(r))
					]
				})]
			}),
			l("p", { children: _.filter(Boolean).join(" ") }),
			h.map((e) => l("p", {
				class: "soft",
				children: m("routing.skipped", {
					name: i(d(e.agent ?? "")),
					cause: m(`cause.${e.cause}`)
				})
			}, e.agent))
		]
	});
}
export { g as t };
