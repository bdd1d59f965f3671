import { At as e, F as t, Gn as n, Kn as r, On as i, P as a, S as o, T as s, Vn as c, Xt as l, Z as u, i as d, jn as f, kn as p, l as m, qt as h, r as g, sn as _, tn as v, w as y, x as b } from "./shared.js";
import { n as x, r as ee, t as S } from "./Sheet.js";
import { i as C, n as w, r as T, t as E } from "./requests.js";
import { t as D } from "./saveFile.js";
import { n as O, t as k } from "./labels.js";
// src/admin/privacy/parts.tsx
var A = (e) => new Intl.DateTimeFormat(p.value, {
	dateStyle: "medium",
	timeStyle: "short"
}).format(new Date(e)), j = ({ problem: t }) => t && e(x, {
	kind: "error",
	children: E(t.details)
});
function M({ label: t, columns: n, children: r }) {
	return e("section", {
		class: "privacy-table",
		tabIndex: 0,
		role: "group",
		"aria-label": t,
		children: e("table", {
			class: "admin-table",
			children: [e("thead", { children: e("tr", { children: n.map((t) => e("th", {
				scope: "col",
				children: t
			}, t)) }) }), e("tbody", { children: r })]
		})
	});
}
var N = ({ session: t, children: n }) => e("a", {
	href: `${m("history")}?session=${t}`,
	children: n
});
function P({ of: { session: t, contact_id: n, service: i } }) {
	let a = e("code", { children: t ?? n ?? i });
	return e(r, { children: [
		C(t ? "kind.session" : n ? "kind.contact" : "kind.service"),
		" ",
		t ? e(N, {
			session: t,
			children: a
		}) : a
	] });
}
var F = ({ value: n, onInput: r }) => e(t, {
	label: C("reference"),
	hint: C("reference.hint"),
	required: !0,
	maxLength: 100,
	autocomplete: "off",
	value: n,
	onInput: ({ currentTarget: e }) => r(e.value)
}), te = 6e4;
function I(e) {
	let t = {
		query: { dry_run: !0 },
		body: e,
		timeoutMs: te
	}, n = o(() => h("POST /v1/admin/erasures", t), ""), r = f(new Set()), i = n.data.value?.conversations.map(({ session: e }) => e) ?? [], a = i.filter((e) => r.value.has(e));
	return {
		resource: n,
		excluded: r,
		exclude: a,
		toggle: (e) => {
			let t = new Set(r.value);
			t.delete(e) || t.add(e), r.value = t;
		},
		count: i.length - a.length
	};
}
var ne = ({ verified: e, open: t, held: n }) => [
	C(e ? "preview.verified" : "preview.unverified"),
	t && C("preview.open"),
	n && C("preview.held")
].filter(Boolean).join(", ");
function L({ preview: { resource: t, excluded: n, toggle: i } }) {
	let { value: a } = t.data;
	if (t.problem.value) return e(j, { problem: t.problem.value });
	if (!a) return e("p", {
		class: "soft",
		children: C("loading")
	});
	let o = [
		C("preview.include"),
		C("preview.started"),
		C("kind.service"),
		C("preview.unit"),
		C("status")
	];
	return e(r, { children: [
		a.contacts.length > 1 && e("p", { children: C("preview.merged", { count: a.contacts.length }) }),
		e("p", {
			class: "soft",
			children: C(a.conversations.length ? "preview.hint" : "preview.none")
		}),
		a.conversations.length > 0 && e(M, {
			label: C("preview.title"),
			columns: o,
			children: a.conversations.map((t) => {
				let { session: r, started: a, service: o, unit: s } = t;
				return e("tr", {
					"data-session": r,
					children: [
						e("td", { children: e("input", {
							type: "checkbox",
							"aria-label": C("preview.includeOne", { time: A(a) }),
							checked: !n.value.has(r),
							onChange: () => i(r)
						}) }),
						e("td", { children: e(N, {
							session: r,
							children: A(a)
						}) }),
						e("td", { children: o }),
						e("td", { children: s }),
						e("td", { children: ne(t) })
					]
				}, r);
			})
		})
	] });
}
// src/admin/privacy/Subject.tsx
var R = ["contact", "session"], re = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;
function z(e) {
	let { contact: t, session: n, service: r } = d.value;
	return t ? { contact_id: t } : n ? { session: n } : r && e.includes("service") ? { service: r } : null;
}
var B = (e = {}) => g({
	contact: "",
	session: "",
	service: "",
	...e
}, { step: !0 }), V = async (e) => e ? (await h("GET /v1/admin/contacts", { query: { q: e } })).contacts : null;
function H({ kinds: t }) {
	let r = z(t), i = c(null), a = c(!0);
	return n(() => {
		a.current || i.current?.querySelector("input.field, button")?.focus(), a.current = !1;
	}, [r === null]), e("div", {
		ref: i,
		children: r ? e(U, { subject: r }) : e(W, { kinds: t })
	});
}
function U({ subject: t }) {
	let n = "contact_id" in t ? t.contact_id : "", r = o(() => V(n), n).data.value?.[0];
	return e("div", {
		class: "privacy-subject",
		children: [e("div", {
			class: "grow",
			children: [r && e("p", { children: [
				e("b", {
					dir: "auto",
					children: O(r)
				}),
				" ",
				k(r)
			] }), e("p", { children: e(P, { of: t }) })]
		}), e(a, {
			small: !0,
			onClick: () => B(),
			children: C("find.change")
		})]
	});
}
function W({ kinds: n }) {
	let r = f("contact"), i = f(""), s = f(""), { data: c, problem: l } = o(() => V(i.value), i.value), u = (e) => {
		let t = String(new FormData(e).get("subject")).trim();
		s.value = r.value === "session" && !re.test(t) ? C("find.notAnId") : "", r.value === "contact" ? i.value = t : s.value || B({ [r.value]: t });
	}, d = r.value === "contact" ? c.value : null;
	return e("form", {
		class: "privacy-form",
		onSubmit: (e) => {
			e.preventDefault(), u(e.currentTarget);
		},
		children: [
			e("div", {
				class: "admin-toolbar",
				children: [
					e(t, {
						label: C("find.kind"),
						choices: n.map((e) => ({
							value: e,
							label: C(`kind.${e}`)
						})),
						value: r.value,
						onChange: ({ currentTarget: e }) => r.value = e.value
					}),
					e("div", {
						class: "grow",
						children: e(t, {
							label: C(`find.${r.value}`),
							name: "subject",
							required: !0,
							autocomplete: "off",
							error: s.value
						})
					}),
					e(a, {
						type: "submit",
						children: C(r.value === "contact" ? "find.search" : "find.select")
					})
				]
			}),
			e(j, { problem: l.value }),
			e("p", {
				class: "soft",
				role: "status",
				children: d && C("find.count", { count: d.length })
			}),
			d?.map((t) => e(a, {
				class: "privacy-hit",
				onClick: () => B({ contact: t.contact_id }),
				children: [
					e("b", {
						dir: "auto",
						children: O(t)
					}),
					" ",
					e("span", {
						class: "soft cut",
						children: k(t)
					})
				]
			}, t.contact_id))
		]
	});
}
// src/admin/privacy/AccessExport.tsx
async function G(e) {
	let t = {
		Authorization: `Bearer ${l.peek()?.token ?? ""}`,
		"Content-Type": "application/json"
	}, n = () => Promise.reject(C("export.interrupted")), r = {
		method: "POST",
		headers: t,
		body: JSON.stringify(e)
	}, i = await fetch(new URL("v1/admin/access-exports", _), r).catch(n);
	if (!i.ok) throw new v(i.status, await i.json().catch(() => null));
	D(await i.blob().catch(n), `access-export-${e.contact_id ?? e.session}.zip`);
}
function K({ subject: t }) {
	let n = I(t), i = f(!1), { busy: o, error: s, run: c } = b(E);
	return e(r, { children: [e(L, { preview: n }), n.resource.data.value && e(r, { children: [
		e("label", {
			class: "row",
			children: [e("input", {
				type: "checkbox",
				checked: i.value,
				onChange: () => i.value = !i.value
			}), C("export.internal")]
		}),
		e("div", {
			class: "row",
			children: [e(a, {
				primary: !0,
				icon: u,
				"aria-disabled": o.value,
				onClick: () => void c(() => G({
					...t,
					exclude: n.exclude,
					internal: i.value
				})),
				children: C("export.go")
			}), e("span", {
				class: "soft",
				role: "status",
				children: o.value && C("export.running")
			})]
		}),
		e(y, { text: s.value })
	] })] });
}
// src/admin/privacy/ErasureList.tsx
var q = async () => D((await h("GET /v1/admin/erasure-key", {})).pem, "erasure-key.pem");
async function J(e) {
	let t = await h("GET /v1/admin/erasures/{id}/certificate", { path: { id: e } });
	D(JSON.stringify(t, null, 2), `erasure-${e}.json`);
}
function Y() {
	let t = f([]), n = t.value.at(-1) ?? "", i = o(() => h("GET /v1/admin/erasures", { query: { cursor: n } }), n), { erasures: s, cursor: c } = i.data.value ?? {};
	T(i, s?.some(({ status: e }) => e !== "complete") ?? !1);
	let { error: l, run: d } = b(E), p = [
		C("reference"),
		C("subject"),
		C("erasure.requested"),
		C("status"),
		C("erasure.certificate")
	];
	return e(r, { children: [
		e("div", {
			class: "row privacy-heading",
			children: [e("h2", {
				class: "grow",
				children: C("erasure.requests")
			}), e(a, {
				small: !0,
				icon: u,
				onClick: () => void d(q),
				children: C("erasure.key")
			})]
		}),
		e(j, { problem: i.problem.value }),
		e(y, { text: l.value }),
		s?.length === 0 && e("p", {
			class: "soft",
			children: C("erasure.none")
		}),
		!!s?.length && e(M, {
			label: C("erasure.requests"),
			columns: p,
			children: s.map((t) => e("tr", { children: [
				e("td", {
					dir: "auto",
					children: t.reference
				}),
				e("td", { children: e(P, { of: t }) }),
				e("td", { children: [A(t.requested_at), e("p", {
					class: "soft small-text",
					children: t.requested_by
				})] }),
				e("td", { children: e(ie, { erasure: t }) }),
				e("td", { children: t.certificates > 0 && e(a, {
					small: !0,
					icon: u,
					onClick: () => void d(() => J(t.id)),
					children: C("erasure.certificate")
				}) })
			] }, t.id))
		}),
		(n || c) && e("div", {
			class: "row",
			children: [e(a, {
				small: !0,
				disabled: !n,
				onClick: () => t.value = t.value.slice(0, -1),
				children: C("erasure.newer")
			}), e(a, {
				small: !0,
				disabled: !c,
				onClick: () => t.value = [...t.value, c ?? ""],
				children: C("erasure.older")
			})]
		})
	] });
}
function ie({ erasure: { status: t, erased: n, conversations: i, held: a, contact_held: o, last_error: s } }) {
	let c = [
		C("erasure.progress", {
			erased: n,
			count: i
		}),
		a > 0 && C("erasure.heldCount", { count: a }),
		o && C("erasure.contactHeld")
	];
	return e(r, { children: [
		e("b", {
			role: "status",
			children: C(`erasure.${t}`)
		}),
		e("p", {
			class: "soft small-text",
			children: c.filter(Boolean).join(", ")
		}),
		s && e("p", {
			class: "error-line small-text",
			children: C("erasure.retrying", { error: s })
		})
	] });
}
function ae({ subject: t, onAccepted: n }) {
	let i = I(t), o = f(!1), { value: s } = i.resource.data, c = s?.contact_held || s?.conversations.some(({ held: e }) => e);
	return e(r, { children: [
		e(L, { preview: i }),
		c && e(x, {
			kind: "warning",
			children: C("erasure.held")
		}),
		s && e("div", { children: e(a, {
			primary: !0,
			disabled: i.count === 0 && "session" in t,
			onClick: () => o.value = !0,
			children: C("erasure.start")
		}) }),
		o.value && e(oe, {
			subject: t,
			preview: i,
			onAccepted: n,
			onClose: () => o.value = !1
		})
	] });
}
function oe({ subject: n, preview: { resource: r, exclude: i, count: a }, onAccepted: o, onClose: c }) {
	let [l, u] = [f(""), f("")], { busy: d, error: p, run: m } = b(E), g = w(l.value, a), _ = async () => {
		let e = {
			...n,
			exclude: i,
			reference: l.value.trim(),
			confirmed_count: a
		};
		await h("POST /v1/admin/erasures", {
			header: g,
			body: e,
			timeoutMs: 6e4
		}).catch((e) => {
			throw e instanceof v && e.code === "erasure_changed" && r.load(), e;
		}), o();
	};
	return e(s, {
		title: C("erasure.confirm"),
		action: C("erasure.go"),
		disabled: d.value || u.value.trim() !== String(a),
		error: p.value,
		onSubmit: () => void m(_),
		onClose: c,
		children: [
			e("p", { children: C("session" in n ? "erasure.conversations" : "erasure.contact", { count: a }) }),
			e(F, {
				value: l.value,
				onInput: (e) => l.value = e
			}),
			e(t, {
				label: C("erasure.type", { count: String(a) }),
				inputMode: "numeric",
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => u.value = e.value
			})
		]
	});
}
// src/admin/privacy/Holds.tsx
var X = [...R, "service"];
function se({ subject: t, onPlaced: n }) {
	let r = f(""), { busy: i, error: o, run: s } = b(E), c = w(r.value), l = async () => {
		let e = {
			...t,
			reference: r.value.trim()
		};
		n((await h("POST /v1/admin/holds", {
			header: c,
			body: e
		})).already_erasing);
	};
	return e("form", {
		class: "privacy-form",
		onSubmit: (e) => {
			e.preventDefault(), s(l);
		},
		children: [e("div", {
			class: "admin-toolbar",
			children: [e("div", {
				class: "grow",
				children: e(F, {
					value: r.value,
					onInput: (e) => r.value = e
				})
			}), e(a, {
				type: "submit",
				primary: !0,
				disabled: i.value,
				children: C("holds.place")
			})]
		}), e(y, { text: o.value })]
	});
}
function ce({ hold: { id: t, reference: n }, onClose: r }) {
	let { busy: a, error: o, run: c } = b(E), l = async () => {
		await h("DELETE /v1/admin/holds/{id}", { path: { id: t } }).catch((e) => {
			if (!(e instanceof v && e.status === 404)) throw e;
		}), r();
	};
	return e(s, {
		title: C("holds.releaseTitle", { reference: i(n) }),
		action: C("holds.releaseGo"),
		disabled: a.value,
		error: o.value,
		onSubmit: () => void c(l),
		onClose: r,
		children: e("p", { children: C("holds.releaseHint") })
	});
}
function Z({ started_at: e, finished_at: t, conversations: n, contacts: r, agent_days: i, held: a }) {
	return `${C(t ? "retention.finished" : "retention.running", { time: A(t ?? e) })} ${C("retention.counts", {
		conversations: n,
		contacts: r,
		agent_days: i,
		held: a
	})}`;
}
function le({ rules: t }) {
	return t.length === 0 ? e("p", { children: C("retention.none") }) : e(M, {
		label: C("retention.title"),
		columns: [
			C("retention.data"),
			C("retention.keep"),
			C("retention.pending")
		],
		children: t.map(({ kind: t, service: n = "", keep: r, pending: i }) => e("tr", { children: [
			e("td", { children: C(`retention.${t}`, { service: n }) }),
			e("td", { children: r ?? C("retention.forever") }),
			e("td", { children: i && e("b", { children: C("retention.from", {
				keep: i.keep,
				time: A(i.effective_at)
			}) }) })
		] }, `${t} ${n}`))
	});
}
function ue({ now: n, onConfirm: r }) {
	return e("form", {
		class: "privacy-form",
		onSubmit: (e) => {
			e.preventDefault(), r(String(new FormData(e.currentTarget).get("date")));
		},
		children: [e(x, {
			kind: "warning",
			children: C("retention.paused", { time: A(n) })
		}), e("div", {
			class: "admin-toolbar",
			children: [e(t, {
				label: C("retention.today"),
				name: "date",
				type: "date",
				required: !0
			}), e(a, {
				type: "submit",
				primary: !0,
				children: C("retention.confirm")
			})]
		})]
	});
}
// src/admin/privacy/PrivacyPage.tsx
var Q = {
	erasure: 
	// src/admin/privacy/Erasure.tsx
	function() {
		let t = z(R), n = f(0);
		return e(r, { children: [
			e("h2", { children: C("erasure.title") }),
			e("p", {
				class: "soft",
				children: C("erasure.intro")
			}),
			e(H, { kinds: R }),
			t && e(ae, {
				subject: t,
				onAccepted: () => {
					n.value += 1, B();
				}
			}, JSON.stringify(t)),
			e(Y, {}, n.value)
		] });
	},
	export: function() {
		let t = z(R);
		return e(r, { children: [
			e("h2", { children: C("export.title") }),
			e("p", {
				class: "soft",
				children: C("export.intro")
			}),
			e(H, { kinds: R }),
			t && e(K, { subject: t }, JSON.stringify(t))
		] });
	},
	holds: function() {
		let t = z(X), n = o(() => h("GET /v1/admin/holds", {}), ""), i = f([]), s = f(null), c = (e) => {
			i.value = e, B(), n.load();
		}, l = n.data.value?.holds;
		return e(r, { children: [
			e("h2", { children: C("holds.title") }),
			e("p", {
				class: "soft",
				children: C("holds.intro")
			}),
			e(H, { kinds: X }),
			t && e(se, {
				subject: t,
				onPlaced: c
			}, JSON.stringify(t)),
			i.value.length > 0 && e(x, {
				kind: "error",
				children: C("holds.tooLate", { ids: i.value.join(", ") })
			}),
			e("h2", {
				class: "privacy-heading",
				children: C("holds.active")
			}),
			e(j, { problem: n.problem.value }),
			l?.length === 0 && e("p", {
				class: "soft",
				children: C("holds.none")
			}),
			!!l?.length && e(M, {
				label: C("holds.active"),
				columns: [
					C("reference"),
					C("subject"),
					C("holds.placed"),
					C("holds.action")
				],
				children: l.map((t) => e("tr", { children: [
					e("td", {
						dir: "auto",
						children: t.reference
					}),
					e("td", { children: e(P, { of: t }) }),
					e("td", { children: [A(t.placed_at), e("p", {
						class: "soft small-text",
						children: t.placed_by
					})] }),
					e("td", { children: e(a, {
						small: !0,
						onClick: () => s.value = t,
						children: C("holds.release")
					}) })
				] }, t.id))
			}),
			s.value && e(ce, {
				hold: s.value,
				onClose: () => {
					s.value = null, n.load();
				}
			})
		] });
	},
	retention: 
	// src/admin/privacy/Retention.tsx
	function() {
		let t = o(() => h("GET /v1/admin/retention", {}), ""), { value: n } = t.data, i = !!n && !n.paused && (n.pass_requested || !!n.pass && !n.pass.finished_at);
		T(t, i);
		let { error: s, run: c } = b(E), l = (e) => void c(() => e().then(() => t.load()));
		return e(r, { children: [
			e("h2", { children: C("retention.title") }),
			e("p", {
				class: "soft",
				children: C("retention.intro")
			}),
			e(j, { problem: t.problem.value }),
			n?.paused && e(ue, {
				now: n.now,
				onConfirm: (e) => l(() => h("POST /v1/admin/retention/confirm-date", { body: { date: e } }))
			}),
			n && e(le, { rules: n.rules }),
			n && e(r, { children: [e("div", {
				class: "row privacy-heading",
				children: [e("h2", {
					class: "grow",
					children: C("retention.pass")
				}), e(a, {
					small: !0,
					disabled: i || n.paused || !n.rules.some(({ keep: e }) => e),
					onClick: () => l(() => h("POST /v1/admin/retention/passes", {})),
					children: C("retention.run")
				})]
			}), e("p", {
				role: "status",
				children: n.pass ? Z(n.pass) : C("retention.noPass")
			})] }),
			e(y, { text: s.value })
		] });
	}
}, $ = Object.keys(Q);
function de() {
	let t = $.find((e) => e === d.value.tab) ?? "erasure", n = Q[t];
	return e(S, {
		title: ee("page.privacy"),
		class: "privacy",
		children: [e("fieldset", {
			class: "switch",
			children: [e("legend", {
				class: "unseen",
				children: C("tab.label")
			}), $.map((n) => e("label", { children: [e("input", {
				type: "radio",
				name: "privacy-tab",
				checked: n === t,
				onChange: () => g({ tab: n }, { step: !0 })
			}), C(`tab.${n}`)] }, n))]
		}), e(n, {})]
	});
}
export { de as default };
