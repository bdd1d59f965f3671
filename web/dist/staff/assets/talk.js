import { An as e, B as t, Bn as n, Bt as r, Cn as i, Dn as a, Et as o, F as s, G as c, Gn as l, Gt as u, J as d, Jn as f, Jt as p, K as m, Kt as h, Ln as g, Mt as _, N as v, Nn as y, P as b, Rn as x, St as S, Tn as C, Un as w, W as T, Wn as E, Wt as D, Z as ee, Zn as O, Zt as te, _t as ne, an as k, bn as A, cn as re, d as j, f as ie, gn as ae, it as oe, jt as M, m as se, mn as N, nt as P, q as ce, qn as F, sn as le, tn as ue, tt as de, un as et, v as tt, vn as nt, wn as rt, zn as I, zt as L } from "./shared.js";
// src/conversation/content/answers.ts
function it({ type: e, items: t }) {
	return (e === "cards" ? t.flatMap(({ actions: e = [] }) => e.filter(({ url: e }) => !e)) : t).map(({ id: e = "", title: t = "" }) => ({
		id: e,
		title: t
	}));
}
function at(e, { picked: t = [], values: n = {} }) {
	let r = it(e).filter(({ id: e }) => t.includes(e)), i = e.items.filter(({ id: e }) => e && n[e]);
	return [...r.length ? [r.map(({ title: e }) => e).join(", ")] : [], ...i.map(({ id: e = "", title: t = "" }) => `${t}: ${n[e]}`)].join("\n");
}
var ot = (e) => e.map((e, t) => `${t + 1} ${e}`).join("\n");
function R(e, { items: t }) {
	let n = new Set(t.map(({ title: e }) => e?.trim().toLowerCase()).filter(Boolean)), r = e.split("\n"), i = (e) => {
		let t = e.trim().toLowerCase();
		return !t || n.has(t) || n.has(t.replace(/^(\d+|[-*•])[.):]?\s*/, ""));
	}, a = r.findLastIndex((e) => !i(e));
	return a < 0 ? e : r.slice(0, a + 1).join("\n");
}
function st(e, t) {
	let n = [];
	for (let r of e) {
		let e = t(r), i = n.at(-1);
		i?.[0] === e ? i[1].push(r) : n.push([e, [r]]);
	}
	return n;
}
// src/conversation/composer/keys.ts
function ct(e) {
	return e.key === "Enter" && !e.shiftKey && !e.isComposing && e.keyCode !== 229;
}
// src/conversation/composer/typing.ts
var lt = 1e3, ut = 5e3, dt = class {
	constructor(e) {
		k(this, "notify", void 0), k(this, "sentAt", -1e3), k(this, "isOn", !1), k(this, "idleTimer", void 0), k(this, "sendTimer", void 0), this.notify = e;
	}
	typed(e) {
		if (!e) return this.stop();
		clearTimeout(this.idleTimer), clearTimeout(this.sendTimer), this.idleTimer = setTimeout(() => this.stop(), ut), this.sendTimer = setTimeout(() => this.send(e), Math.max(0, this.sentAt + lt - performance.now()));
	}
	stop() {
		clearTimeout(this.idleTimer), clearTimeout(this.sendTimer), this.isOn && (this.isOn = !1, this.sentAt = -1e3, this.notify(!1, ""));
	}
	send(e) {
		this.isOn = !0, this.sentAt = performance.now(), this.notify(!0, e);
	}
}, en = typeof CSS < "u" && CSS.supports?.("field-sizing", "content");
function tn(e) {
	let { draft: t, onSend: r, onTyping: i, onKey: s, before: c, after: l, focus: u } = e, d = w(null), f = w(i);
	f.current = i;
	let p = n(() => new dt((e, t) => f.current?.(e, t)), []), m = t.value;
	E(() => {
		let { current: e } = d;
		e && (e.value !== m && (e.value = m), en || (e.style.height = "auto", e.style.height = `${e.scrollHeight}px`));
	}, [m]), F(() => (u && !document.activeElement?.closest("[popover]") && d.current?.focus(), () => p.stop()), []);
	let h = () => {
		let e = d.current?.value.trimEnd() ?? "";
		e.trim() && (t.value = "", p.stop(), r(e), d.current?.focus());
	};
	return M("form", {
		id: e.formId,
		class: `composer ${e.class ?? ""}`,
		onSubmit: (e) => {
			e.preventDefault(), h();
		},
		children: [
			c,
			M("textarea", {
				ref: d,
				id: e.id,
				name: e.name ?? "text",
				rows: 1,
				disabled: e.disabled,
				dir: "auto",
				"aria-label": e.label ?? a("write.label"),
				placeholder: e.hint ?? a("write.hint"),
				enterkeyhint: "send",
				...e.list ? {
					"aria-autocomplete": "list",
					"aria-controls": e.list.id,
					"aria-activedescendant": e.list.row
				} : {},
				onInput: ({ currentTarget: e }) => {
					t.value = e.value, p.typed(e.value);
				},
				onKeyDown: (e) => {
					!s?.(e) && ct(e) && (e.preventDefault(), h());
				}
			}),
			l ?? M(b, {
				type: "submit",
				primary: !0,
				iconLabel: a("write.send"),
				icon: o,
				class: "send"
			})
		]
	});
}
// src/conversation/composer/draft.ts
var nn = new Map(), rn = new ue("sessionStorage", "holdfast.tab.");
function an(e, t) {
	let n = e.prefix + t, r = nn.get(n);
	if (r) return r;
	let i = I(rn.get(n) ?? e.get(t) ?? "");
	return x(() => {
		rn.set(n, i.value), i.value ? e.set(t, i.value) : e.remove(t);
	}), nn.set(n, i), i;
}
// src/conversation/text/links.ts
var on = String.raw`(?:https?://|www\.)[\p{L}\p{M}\p{N}!#-;=?-_{-~]+`, z = String.raw`\p{sc=Latin}\d`, sn = `[${z}-]{1,63}`, cn = String.raw`[${z}][${z}._%+'-]{0,63}@(?:${sn}\.){1,8}\p{sc=Latin}{2,24}`, B = RegExp(`(${on})|${cn}`, "giu"), ln = String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}]`, un = new RegExp(String.raw`[a-z\d]/?を|[a-z\d][.,:;!?)]?${ln}`, "iu"), dn = 200, er = {
	")": "(",
	"]": "[",
	"}": "{"
};
function tr(e) {
	let t = un.exec(e), n = t ? t.index + t[0].replace(/[^!-~]+$/, "").length : e.length, r = e.search(/[,;|](?:https?:\/\/|www\.)/i);
	r >= 0 && (n = Math.min(n, r));
	let i = [];
	for (let t = 0; t < n; t += 1) {
		let r = e.charAt(t);
		"([{".includes(r) ? i.push({
			bracket: r,
			at: t
		}) : er[r] && i.pop()?.bracket !== er[r] && (n = t);
	}
	for (n = Math.min(n, i[0]?.at ?? n); n > 0 && ".,:;!?'*".includes(e.charAt(n - 1));) --n;
	return e.slice(0, n);
}
function V(e) {
	try {
		let t = new URL(/^www\./i.test(e) ? `https://${e}` : e);
		return [
			"http:",
			"https:",
			"mailto:"
		].includes(t.protocol) && !t.username && !t.password ? t.href : null;
	} catch {
		return null;
	}
}
var nr = /(?:[\p{L}\p{M}\p{N}-]{1,63}\.){1,8}\p{L}[\p{L}\p{M}\p{N}-]{1,62}|\d{1,3}(?:\.\d{1,3}){3}/gu, rr = /^[^.]+\.(?:pdf|docx?|xlsx?|pptx?|csv|txt|html?|php|json|js|png|jpe?g|gif)$/, H = (e) => new URL(V(e) ?? "about:blank").hostname.replace(/^www\./, "");
function ir(e, t) {
	let { protocol: n, pathname: r } = new URL(t), i = n === "mailto:", a = e.normalize("NFKC").replace(/\p{Cf}/gu, "").toLowerCase(), o = r.toLowerCase();
	if (i && a.match(new RegExp(cn, "gu"))?.some((e) => e !== o)) return !0;
	let s = H(i ? `https://${o.split("@").at(-1)}` : t);
	return !i && ar(a).some((e) => typeof e != "string" && H(e.href) !== s) ? !0 : ((i ? a.replaceAll(o, " ") : a).replace(/(\.\p{L}{2,24})\/\S*/gu, "$1").match(nr) ?? []).some((e) => !rr.test(e) && !`.${s}`.endsWith(`.${H(`https://${e}`)}`));
}
function ar(e) {
	let t = [], n = 0;
	B.lastIndex = 0;
	for (let r = 0; r < dn; r += 1) {
		let r = B.exec(e);
		if (!r) break;
		let i = r[1] ? tr(r[1]) : r[0], a = /^www/i.test(r[1] ?? "") && (/\w/.test(e.charAt(r.index - 1)) || !/\..+\../.test(i)) ? null : V(r[1] ? i : `mailto:${i.replaceAll("%", "%25")}`);
		a && (t.push(e.slice(n, r.index), {
			text: i,
			href: a
		}), n = r.index + i.length, B.lastIndex = n);
	}
	return [...t, e.slice(n)].filter(Boolean);
}
// src/conversation/text/Text.tsx
var U = I(null), or = 8, sr;
async function cr() {
	for (let e = 0; e < or && !U.peek(); e += 1) {
		let t = new URL(`assets/markdown.js${e ? `?retry=${Date.now()}` : ""}`, re).href;
		try {
			U.value = await import(t);
		} catch {
			await et(le(e));
		}
	}
	sr = void 0;
}
function W({ href: e, dir: t, children: n }) {
	return M("a", {
		href: e,
		title: e,
		dir: t,
		target: "_blank",
		rel: "noopener noreferrer nofollow",
		children: n
	});
}
function G({ text: e }) {
	let t = n(() => ar(e), [e]);
	return M(f, { children: t.map((e, t) => typeof e == "string" ? e : M(W, {
		href: e.href,
		dir: "ltr",
		children: e.text
	}, t)) });
}
function lr(e, t = !1) {
	if (typeof e == "string") return t ? e : M(G, { text: e });
	let { tag: n, children: r, value: i } = e, a = n === "a" && !t ? V(e.href ?? "") : null;
	if (n === "hr") return M("hr", {});
	if (a && ir(K(e), a)) {
		let t = M(W, {
			href: a,
			dir: "ltr",
			children: a.replace(/^mailto:/, "")
		});
		return [
			K(e),
			" (",
			t,
			")"
		];
	}
	let o = r.map((e) => lr(e, t || a !== null));
	return a ? M(W, {
		href: a,
		children: o
	}) : n === "a" ? t || !e.href || e.href === K(e) ? o : [o, ` (${e.href})`] : O(n, n === "code" || n === "pre" ? { dir: "ltr" } : { value: i }, o);
}
function ur({ text: e, markdown: t }) {
	let r = t ? U.value?.parse : void 0, i = n(() => r?.(e)?.map((e) => lr(e)) ?? M(G, { text: e }), [e, r]);
	return M("div", {
		class: "text",
		dir: "auto",
		children: i
	});
}
var K = (e) => typeof e == "string" ? e : e.children.map(K).join("") + ([
	"p",
	"li",
	"pre"
].includes(e.tag) ? " " : ""), dr = (e) => U.value?.parse(e)?.map(K).join("").trim() ?? e;
// src/conversation/content/Choices.tsx
function ei({ content: e, given: t, pick: n }) {
	let { type: r, items: i, multiple: o, button: s } = e, c = st(i, ({ section: e = "" }) => e), l = (e) => c.map(([t, n]) => M("div", {
		class: `picks ${r}`,
		...t ? {
			role: "group",
			"aria-label": t
		} : {},
		children: [t && M("b", {
			class: "section",
			children: t
		}), n.map(e)]
	}, t));
	return n ? o ? M("form", {
		class: "rich",
		onSubmit: (e) => {
			e.preventDefault();
			let t = new FormData(e.currentTarget).getAll("picked").map(String);
			t.length && J(() => n({ picked: t }))(e);
		},
		children: [l((e) => M("label", {
			class: "reply",
			children: [M("input", {
				type: "checkbox",
				name: "picked",
				value: e.id
			}), M(ti, { item: e })]
		}, e.id)), M(b, {
			type: "submit",
			primary: !0,
			children: s || a("write.send")
		})]
	}) : M("div", {
		class: "rich",
		children: l((e) => M("button", {
			type: "button",
			class: "reply",
			onClick: J(() => n({ picked: [e.id ?? ""] })),
			children: [M(ti, { item: e }), M(ne, { mirror: !0 })]
		}, e.id))
	}) : M(f, { children: l((e) => M(q, {
		item: e,
		isPicked: !!t?.picked?.includes(e.id ?? "")
	}, e.id)) });
}
var ti = ({ item: { title: e, text: t } }) => M("span", {
	class: "grow",
	dir: "auto",
	children: [M("b", { children: e }), t && M("span", {
		class: "soft",
		children: t
	})]
});
function q({ item: e, isPicked: t }) {
	return M("span", {
		class: `reply ${t ? "picked" : ""}`,
		dir: "auto",
		title: e.text,
		children: [t && M(T, { size: "small" }), e.title]
	});
}
var J = (e) => ({ currentTarget: t }) => {
	let n = t instanceof Element ? t.closest(".roll") : null;
	e(), n?.focus({ preventScroll: !0 });
};
// src/conversation/content/Links.tsx
function ni({ content: e, pictures: t }) {
	return M("div", {
		class: "rich",
		children: e.items.map(({ title: n, text: r, image: i, url: a, file: o }, s) => M("div", {
			class: "slide",
			children: [
				t && M(oi, { url: i ?? (e.type === "media" ? a : void 0) }),
				a ? M(ai, {
					url: a,
					title: n || ii(a)
				}) : M(ri, {
					title: n,
					file: o
				}),
				r && M("span", {
					class: "soft",
					dir: "auto",
					children: M(G, { text: r })
				})
			]
		}, s))
	});
}
var ri = ({ title: e, file: t }) => M("span", {
	class: "row",
	"data-file": t,
	children: [M(P, {}), M("b", {
		dir: "auto",
		children: e
	})]
}), ii = (e) => {
	let t = V(e);
	return t ? new URL(t).host : e;
};
function ai({ url: e, title: t }) {
	return /^https:\/\//i.test(e) ? M("a", {
		class: "reply",
		href: e,
		target: "_blank",
		rel: "noopener noreferrer nofollow",
		title: e,
		children: [
			M(oe, { size: "small" }),
			M("span", {
				class: "grow",
				dir: "auto",
				children: t
			}),
			M(ne, { mirror: !0 })
		]
	}) : M("span", {
		dir: "auto",
		children: t
	});
}
function oi({ url: e }) {
	return !e || !/^https:\/\//i.test(e) ? null : M("img", {
		src: e,
		alt: "",
		loading: "lazy",
		referrerpolicy: "no-referrer",
		onError: ({ currentTarget: e }) => {
			e.hidden = !0;
		}
	});
}
// src/conversation/content/Fields.tsx
var si = {
	email: "email",
	phone: "tel",
	date: "date"
}, ci = {
	email: "email",
	phone: "tel"
}, li = ({ at: e = "", minutes: t }) => t ? `${i(e)} – ${i(Date.parse(e) + t * 6e4)}` : i(e), ui = {
	quick_replies: ei,
	list: ei,
	time: function({ content: e, given: t, pick: n }) {
		return M("div", {
			class: "rich",
			children: st(e.items, ({ at: e = "" }) => ae(e)).map(([e, r]) => M("div", {
				class: "picks times",
				role: "group",
				"aria-label": e,
				children: [M("b", {
					class: "section",
					children: e
				}), r.map((e) => n ? M("button", {
					type: "button",
					class: "reply",
					title: A(e.at ?? ""),
					onClick: J(() => n({ picked: [e.id ?? ""] })),
					children: li(e)
				}, e.id) : M(q, {
					item: { title: li(e) },
					isPicked: !!t?.picked?.includes(e.id ?? "")
				}, e.id))]
			}, e))
		});
	},
	cards: 
	// src/conversation/content/Cards.tsx
	function({ content: e, given: t, pick: n, pictures: r }) {
		return M("ul", {
			class: "deck",
			children: e.items.map(({ title: e, text: i, image: a, actions: o = [] }, s) => M("li", {
				class: "slide",
				children: [
					r && M(oi, { url: a }),
					M("b", {
						dir: "auto",
						children: e
					}),
					i && M("span", {
						class: "soft",
						dir: "auto",
						children: M(G, { text: i })
					}),
					o.map(({ id: e = "", title: r = "", url: i }) => i ? M(ai, {
						url: i,
						title: r
					}, r) : n ? M("button", {
						type: "button",
						class: "reply",
						onClick: J(() => n({ picked: [e] })),
						children: r
					}, e) : M(q, {
						item: { title: r },
						isPicked: !!t?.picked?.includes(e)
					}, e))
				]
			}, s))
		});
	},
	form: function({ content: e, given: t, pick: n }) {
		let { items: r, button: i } = e;
		return n ? M("form", {
			class: "rich slide",
			onSubmit: (e) => {
				e.preventDefault();
				let t = [...new FormData(e.currentTarget)].map(([e, t]) => [e, String(t).trim()]), r = Object.fromEntries(t.filter(([, e]) => e));
				Object.keys(r).length && J(() => n({ values: r }))(e);
			},
			children: [r.map(({ id: e = "", title: t, text: n, input: r = "text", required: i = !1, choices: o }) => M(s, {
				name: e,
				label: t,
				hint: n ?? (i ? void 0 : a("form.optional")),
				required: i,
				type: si[r] ?? "text",
				inputMode: r === "number" ? "decimal" : void 0,
				autocomplete: ci[r] ?? "on",
				choices: r === "choice" ? o?.map((e) => ({
					value: e,
					label: e
				})) : void 0,
				emptyLabel: a("form.choose")
			}, e)), M(b, {
				type: "submit",
				primary: !0,
				children: i || a("write.send")
			})]
		}) : M("dl", {
			class: "filled",
			children: r.map(({ id: e = "", title: n }) => M("div", { children: [M("dt", {
				dir: "auto",
				children: n
			}), M("dd", {
				dir: "auto",
				children: t?.values?.[e] ?? "…"
			})] }, e))
		});
	},
	link: ni,
	media: ni
};
function di({ content: e, given: t, pick: n, pictures: r = !1 }) {
	let i = ui[e.type];
	return i ? M(i, {
		content: e,
		given: t,
		pick: n,
		pictures: r
	}) : null;
}
function ea({ event: e, model: t, customer: n }) {
	let { content: r, seq: i } = e;
	if (!r) return null;
	let a = t.outbox.value.find(({ frame: e, state: t }) => e.answer?.to === i && t !== "refused"), o = t.answers.value.get(i) ?? a?.frame.answer;
	if (!n) return M(di, {
		content: r,
		given: o
	});
	let s = n === "over" || !!o || r.type === "quick_replies" && t.hasSentSince(i);
	return s && ![
		"cards",
		"link",
		"media"
	].includes(r.type) ? null : M(di, {
		content: r,
		given: o,
		pick: s ? void 0 : (e) => n(at(r, e), {
			to: i,
			...e
		}),
		pictures: !0
	});
}
// src/conversation/files/Attach.tsx
function ta({ model: e, audience: t = "all", low: n = !1 }) {
	let { files: r } = e, i = w(null), o = !!r?.limits.value?.allowed, s = w(t);
	return s.current = t, F(() => void r?.loadLimits(), [r]), F(() => {
		let e = i.current?.closest("section");
		if (r && e && o) return ra(e, (e) => r.add(e, s.current));
	}, [r, o]), !r || !o ? null : M(f, { children: [M("input", {
		ref: i,
		type: "file",
		hidden: !0,
		multiple: !0,
		accept: r.limits.value?.types.join(","),
		onChange: ({ currentTarget: e }) => {
			r.add(e.files ?? [], t), e.value = "";
		}
	}), M(b, {
		bare: !0,
		small: n,
		class: "attach",
		iconLabel: a("file.send"),
		icon: m,
		onClick: () => i.current?.click()
	})] });
}
var na = (e) => [...e?.files ?? []];
function ra(e, t) {
	let n = new AbortController(), r = (t, r) => e.addEventListener(t, r, { signal: n.signal }), i = (t) => e.classList.toggle("drops", t);
	return r("paste", (e) => {
		let n = na(e.clipboardData);
		n.length && !e.clipboardData?.types.includes("text/plain") && (e.preventDefault(), t(n));
	}), r("dragover", (e) => {
		e.dataTransfer?.types.includes("Files") && (e.preventDefault(), i(!0));
	}), r("dragleave", (t) => {
		e.contains(t.relatedTarget) || i(!1);
	}), r("drop", (e) => {
		i(!1);
		let n = na(e.dataTransfer);
		n.length && (e.preventDefault(), t(n));
	}), () => {
		i(!1), n.abort();
	};
}
// src/conversation/files/Uploads.tsx
var ia = [
	410,
	413,
	415,
	422
];
function aa({ model: e }) {
	let { files: t } = e;
	return t?.uploads.value.length ? M("div", {
		class: "pending files",
		role: "group",
		"aria-label": a("file.pending"),
		children: t.uploads.value.map((t) => M(oa, {
			upload: t,
			model: e
		}, t.id))
	}) : null;
}
function oa({ upload: { id: t, file: n, sent: r, audience: i, error: o }, model: s }) {
	let c = e(n.name), l = () => s.files?.cancel(t);
	return M("div", {
		class: `message mine last ${o ? "refused" : "sending"} ${i === "all" ? "" : "hushed"}`,
		children: [M("div", {
			class: "what file",
			children: [
				M(P, { size: "large" }),
				M("span", {
					class: "cut grow",
					dir: "auto",
					children: n.name
				}),
				!o && M(b, {
					bare: !0,
					small: !0,
					class: "drop",
					iconLabel: a("file.cancel", { file: c }),
					icon: d,
					onClick: l
				}),
				!o && M("progress", {
					max: n.size || 1,
					value: r,
					"aria-label": a("file.progress", { file: c })
				})
			]
		}), o ? M("div", {
			class: "why",
			role: "alert",
			children: [
				M("p", { children: rt(o) }),
				!ia.includes(o.status ?? 0) && M(b, {
					onClick: () => s.files?.retry(t),
					children: a("file.again")
				}),
				M(b, {
					bare: !0,
					onClick: l,
					children: a("talk.throwAway")
				})
			]
		}) : M("span", {
			class: "at",
			children: n.size > 0 && a("file.sent", {
				sent: C(r),
				all: C(n.size)
			})
		})]
	});
}
// src/conversation/Pending.tsx
function sa({ model: e, onEdit: t, explain: n = rt, describeWrite: r = () => "", actions: i, id: o }) {
	let s = e.outbox.value.filter(({ frame: e, state: t }) => e.op === "send" || t === "refused" && e.kind !== "read");
	return M("div", {
		class: "pending",
		id: o,
		role: "group",
		"aria-label": a("talk.pending"),
		children: s.map((o) => {
			let s = o.frame.text ?? r(o), c = o.state === "refused";
			return M("div", {
				class: `message mine last ${o.state}`,
				"data-id": o.frame.id,
				children: [
					M("div", {
						class: "what",
						...c ? { tabIndex: 0 } : {},
						children: M("p", {
							class: "text",
							dir: "auto",
							children: M(G, { text: o.frame.content ? R(s, o.frame.content) : s })
						})
					}),
					c ? M(ca, {
						entry: o,
						reason: n(o.refusal ?? {}, o),
						model: e,
						onEdit: t
					}) : M("span", {
						class: "at state",
						children: [M(ce, { size: "small" }), a("talk.sending")]
					}),
					i?.(o)
				]
			}, o.frame.id);
		})
	});
}
function ca({ entry: e, reason: t, model: n, onEdit: r }) {
	return M("div", {
		class: "why",
		role: "alert",
		children: [
			M("p", { children: t }),
			e.frame.text !== void 0 && M(b, {
				class: "take-back",
				onClick: () => r(n.withdraw(e), e),
				children: a("talk.takeBack")
			}),
			M(b, {
				bare: !0,
				class: "throw-away",
				onClick: () => n.withdraw(e),
				children: a("talk.throwAway")
			})
		]
	});
}
// src/conversation/timeline/describe.ts
var la = {
	empty: "talk.endedEmpty",
	longest_wait: "talk.endedWait",
	idle: "talk.endedIdle"
};
function Y(t) {
	return e(t?.nick || a("talk.someone"));
}
var ua = (t, n) => {
	let r = (e, t) => {
		let r = n.party(t);
		return n.isMine(t) || !r || r.role === "flow" ? null : a(e, { name: Y(r) });
	};
	switch (t.type) {
		case "joined": return r("talk.joined", t.party.party);
		case "left": return t.reason === "closed" ? null : r("talk.left", t.party);
		case "away": return r("talk.away", t.party);
		case "back": return r("talk.back", t.party);
		case "message_deleted": return a("talk.retracted");
		case "closed": return a(la[t.why] ?? "talk.ended");
		case "notice": return t.kind === "nick" ? a("talk.renamed", { name: e(t.nick) }) : t.kind === "file" ? a("talk.file", {
			name: Y(n.party(t.by)),
			file: e(t.name)
		}) : (t.kind, null);
		default: return t.type, null;
	}
};
// src/conversation/TypingIndicator.tsx
function da({ model: e }) {
	return M("div", {
		class: "writing",
		children: [...e.typists.value].map(([t, n]) => {
			let r = e.parties.value.get(t);
			return M("div", {
				class: "message theirs last",
				children: [M(v, {
					name: r?.nick ?? "",
					highlighted: r?.role !== "customer"
				}), M("div", {
					class: "what",
					children: [M("span", {
						class: "unseen",
						children: a("talk.typing", { name: Y(r) })
					}), n ? M("span", {
						class: "preview",
						dir: "auto",
						children: n
					}) : M("span", {
						class: "dots",
						"aria-hidden": "true",
						children: [
							M("i", {}),
							M("i", {}),
							M("i", {})
						]
					})]
				})]
			}, t);
		})
	});
}
// src/conversation/timeline/Author.tsx
function eo({ label: e, by: t, model: n }) {
	return e ? M("p", {
		class: "author",
		children: e
	}) : M("span", {
		class: "unseen",
		children: [n.isMine(t) ? a("talk.you") : Y(n.parties.value.get(t ?? 0)), ": "]
	});
}
// src/conversation/files/SharedFile.tsx
var to = [
	"image/png",
	"image/jpeg",
	"image/gif",
	"image/webp"
];
function no({ event: t, model: n, isGone: r, whisper: o, author: s, isStaff: c, children: l }) {
	let { name: u, bytes: d, mime: f, seq: p, by: m, at: h } = t, g = n.isMine(m), _ = y(!1), b = () => n.files?.link(p, !0).then(({ url: e }) => {
		_.value = !1, location.assign(`${e}?download=1`);
	}, () => _.value = !0), x = to.includes(f) && !!n.files && !_.value;
	return M("div", {
		class: `message shared last ${o ? "whisper" : g ? "mine" : `theirs ${n.party(m)?.role ?? ""}`}`,
		"data-seq": p,
		"data-id": t.id,
		children: [
			o && M(de, {}),
			!o && !g && M(v, {
				name: n.party(m)?.nick ?? "",
				highlighted: !0
			}),
			M("div", {
				class: `what ${x && !r ? "picture" : "file"}`,
				children: [
					o ? M("b", { children: o }) : M(eo, {
						label: s,
						by: m,
						model: n
					}),
					r ? M("p", {
						class: "soft",
						children: a("file.gone", { file: e(u) })
					}) : x ? M(ro, {
						seq: p,
						name: u,
						model: n,
						onError: () => _.value = !0
					}) : M("button", {
						type: "button",
						class: "open",
						onClick: b,
						disabled: !n.files,
						children: [
							M(P, { size: "large" }),
							M("span", {
								class: "cut",
								dir: "auto",
								children: u
							}),
							M("span", {
								class: "soft",
								children: C(d)
							}),
							n.files && M(ee, {}),
							n.files && M("span", {
								class: "unseen",
								children: a("file.save")
							})
						]
					}),
					l,
					_.value && !r && M("p", {
						class: "trouble",
						children: a("file.trouble")
					})
				]
			}),
			M("span", {
				class: "at",
				children: [!r && n.files?.through === "" && (g || c) && M(io, {
					seq: p,
					name: u,
					model: n
				}), M("time", {
					dateTime: h,
					title: A(h),
					children: i(h)
				})]
			})
		]
	});
}
function ro({ seq: t, name: n, model: r, onError: i }) {
	let o = y(""), s = y(0), c = (e) => r.files?.link(t, e).then((e) => o.value = e.url, i);
	F(() => void c(!1), [t]);
	let l = (e) => {
		if (e.button > 1) return;
		e.preventDefault();
		let n = window.open("about:blank");
		n && (n.opener = null), r.files?.link(t, !0).then((e) => n ? n.location.replace(e.url) : location.assign(`${e.url}?download=1`), () => {
			n?.close(), i();
		});
	}, u = () => r.files?.link(t).then((e) => o.value = e.url, () => {});
	return M("a", {
		href: o.value || void 0,
		target: "_blank",
		rel: "noopener noreferrer",
		onClick: l,
		onAuxClick: l,
		onPointerEnter: u,
		onFocus: u,
		"aria-label": a("file.open", { file: e(n) }),
		children: M("img", {
			src: o.value || void 0,
			alt: n,
			onLoad: () => s.value = 0,
			onError: () => {
				o.value && (s.value += 1, s.value > 1 ? i() : c(!0));
			}
		})
	});
}
function io({ seq: t, name: n, model: r }) {
	let i = y(!1), o = () => {
		i.value && r.files?.remove(t).catch(() => i.value = !1), i.value = !0;
	};
	return i.value ? M(b, {
		small: !0,
		class: "remove",
		onClick: o,
		onBlur: () => i.value = !1,
		children: a("file.sure")
	}) : M(b, {
		bare: !0,
		small: !0,
		class: "remove",
		iconLabel: a("file.remove", { file: e(n) }),
		icon: d,
		onClick: o
	});
}
// src/conversation/timeline/Day.tsx
var ao = I(Date.now());
setInterval(() => {
	new Date().getDate() !== new Date(ao.value).getDate() && (ao.value = Date.now());
}, 3e4);
function oo({ at: e }) {
	return M("p", {
		class: "day",
		children: ae(e, ao.value)
	});
}
// src/conversation/timeline/Message.tsx
function so({ event: e, model: t, original: n, shown: r = e.text }) {
	let i = n && t.originals.value.get(e.seq), a = t.party(e.by)?.role, o = e.by === void 0 || a !== void 0 && a !== "customer";
	return M(f, { children: [M(ur, {
		text: i ? i.text : r,
		markdown: o
	}), i && M("p", {
		class: "original",
		children: n(i.until)
	})] });
}
var co = ({ at: e }) => M("time", {
	dateTime: e,
	title: A(e),
	children: i(e)
});
function lo({ row: e, model: n, customer: r, whisper: i, author: a, original: o }) {
	let { event: s, mine: c, last: l } = e;
	if (i !== null) return M(es, {
		event: s,
		to: i,
		model: n,
		original: o
	});
	let u = n.parties.value.get(s.by ?? 0), d = s.type === "message" ? s.content : void 0, f = s.type === "message" && M(ea, {
		event: s,
		model: n,
		customer: r
	}), p = !u || u.role === "bot" || u.role === "flow", m = c ? "mine" : `theirs ${!u || u.role === "flow" ? "system" : u.role}`;
	return M("div", {
		class: `message ${m} ${l ? "last" : ""}`,
		"data-seq": s.seq,
		"data-id": s.id,
		children: [
			!c && (l ? M(v, {
				name: u?.nick ?? "",
				highlighted: !p,
				...p ? { icon: t } : {}
			}) : M("span", { class: "face none" })),
			M("div", {
				class: "what",
				children: [
					M(eo, {
						label: a,
						by: s.by,
						model: n
					}),
					M(so, {
						event: s,
						model: n,
						original: o,
						shown: d ? R(s.text, d) : s.text
					}),
					!r && f
				]
			}),
			r && f,
			M("span", {
				class: "at",
				children: [c && M(uo, {
					seq: s.seq,
					model: n
				}), M(co, { at: s.at })]
			})
		]
	});
}
function uo({ seq: e, model: t }) {
	let n = t.read.value >= e;
	return M(f, { children: [M(n ? c : T, { size: "small" }), M("span", {
		class: "mark",
		children: a(n ? "talk.read" : "talk.sent")
	})] });
}
function es({ event: e, to: t, ...n }) {
	return M("div", {
		class: `message whisper ${e.type}`,
		"data-seq": e.seq,
		"data-id": e.id,
		children: [
			M(de, {}),
			M("div", {
				class: "what",
				children: [M("b", { children: t }), M(so, {
					event: e,
					...n
				})]
			}),
			M("span", {
				class: "at",
				children: M(co, { at: e.at })
			})
		]
	});
}
function ts({ event: e, model: t }) {
	let { url: n } = e;
	return M("p", {
		class: "event",
		"data-seq": e.seq,
		children: [
			a("talk.shared", { name: t.isMine(e.by) ? a("talk.you") : Y(t.parties.value.get(e.by ?? 0)) }),
			" ",
			/^https?:\/\//i.test(n) ? M("a", {
				href: n,
				target: "_blank",
				rel: "noopener noreferrer nofollow",
				dir: "auto",
				children: n
			}) : M("span", {
				dir: "auto",
				children: n
			})
		]
	});
}
// src/conversation/timeline/rows.ts
var X = (e) => `e${e.seq}`;
function ns(e, { model: t, describe: n, unread: r }) {
	let i = [], a = new Set(e.flatMap((e) => e.type === "file_gone" ? [e.of] : [])), o;
	for (let s of e) {
		let e = rs(s, t, n, a);
		e && (o && nt(o.at, s.at) === 0 || i.push({
			kind: "day",
			key: `d${s.seq}`,
			at: s.at
		}), r !== void 0 && s.seq >= r && (o?.seq ?? 0) < r && i.push({
			kind: "new",
			key: "new"
		}), is(i.at(-1), e), i.push(e), o = s);
	}
	return i;
}
function rs(e, t, n, r) {
	if (e.type === "message" || e.type === "note") return {
		kind: "message",
		key: X(e),
		event: e,
		mine: t.isMine(e.by),
		last: !0
	};
	if (e.type === "notice" && e.kind === "url") return {
		kind: "link",
		key: X(e),
		event: e
	};
	if (e.type === "notice" && e.kind === "file" && e.here) return {
		kind: "file",
		key: X(e),
		event: e,
		isGone: r.has(e.seq)
	};
	let i = n(e);
	return i === null ? null : {
		kind: "line",
		key: X(e),
		event: e,
		text: i
	};
}
function is(e, t) {
	if (e?.kind !== "message" || t.kind !== "message") return;
	let n = e.event.by === t.event.by && e.event.audience === t.event.audience, r = Date.parse(t.event.at) - Date.parse(e.event.at) < 6e4;
	n && r && (e.last = !1);
}
// src/conversation/timeline/Timeline.tsx
var Z = 120, as = 80;
function os({ model: e, events: t = e.events, Row: r = ss, describe: i = ua, whisper: o, author: s, original: c, customer: l, unread: u, pinned: d = 0, id: f, children: p }) {
	let m = w(null), h = w(!0), _ = w(0), v = w(0), b = y(Z), x = !!l, S = n(() => g(() => (e.parties.value, ns(x ? tt(t.value) : t.value, {
		model: e,
		describe: (t) => i(t, e),
		unread: u
	}))), [
		e,
		t,
		i,
		u,
		x
	]), C = n(() => g(() => e.outbox.value.findLast(({ frame: e }) => e.op === "send")?.n), [e]).value, T = S.value.slice(-b.value - d), D = T.length < S.value.length, ee = () => {
		let { current: e } = m;
		e && h.current && !d && (e.scrollTop = e.scrollHeight);
	}, O = () => {
		let { current: e } = m;
		e && D && (v.current = e.scrollHeight - e.scrollTop, b.value += Z);
	};
	return E(() => {
		m.current && v.current && (m.current.scrollTop = m.current.scrollHeight - v.current), v.current = 0;
	}, [b.value]), E(() => {
		C && (h.current = !0);
	}, [C]), E(ee), E(() => void (U.peek() ? Promise.resolve() : sr ??= cr()), []), F(() => {
		let { current: e } = m;
		if (!e) return;
		let t = new ResizeObserver(ee);
		t.observe(e);
		for (let n of e.children) t.observe(n);
		return () => t.disconnect();
	}, [d]), M("section", {
		class: "roll",
		ref: m,
		onScroll: () => {
			let { current: e } = m;
			if (!e) return;
			let t = e.scrollTop < _.current;
			_.current = e.scrollTop;
			let n = e.scrollHeight - e.scrollTop - e.clientHeight < as;
			h.current = n || h.current && !t, e.scrollTop < as ? O() : h.current && b.value > Z && (b.value = Z);
		},
		tabIndex: 0,
		role: "group",
		"aria-label": a("talk.messages"),
		children: M("div", {
			class: s ? "flow authored" : "flow",
			children: [
				D && M("button", {
					type: "button",
					class: "button bare earlier",
					onClick: O,
					children: a("talk.earlier")
				}),
				M("div", {
					class: "log",
					id: f,
					role: "log",
					"aria-label": a("talk.messages"),
					"aria-relevant": "additions",
					children: T.map((t) => M(r, {
						row: t,
						model: e,
						whisper: o,
						author: s,
						original: c,
						customer: l
					}, t.key))
				}),
				p
			]
		})
	});
}
function ss({ row: e, model: t, whisper: n, author: r, original: i, customer: o }) {
	switch (e.kind) {
		case "day": return M(oo, { at: e.at });
		case "new": return M("p", {
			class: "fresh",
			children: a("talk.new")
		});
		case "line": return M("p", {
			class: `event ${e.event.type}`,
			"data-seq": e.event.seq,
			children: e.text
		});
		case "link": return M(ts, {
			event: e.event,
			model: t
		});
		case "file": return M(no, {
			event: e.event,
			isGone: e.isGone,
			model: t,
			isStaff: !!n,
			author: r?.(e.event, t),
			whisper: n?.(e, t) ?? null
		});
		case "message": return M(lo, {
			row: e,
			model: t,
			customer: o,
			whisper: n?.(e, t) ?? null,
			author: r?.(e.event, t),
			original: i
		});
	}
}
// src/conversation/staff.ts
var cs = (e, t) => {
	switch (e.type) {
		case "queued": return N("event.queued", { queue: e.queue });
		case "offered": return N("event.offered", { agent: e.agent });
		case "assigned": return N("event.assigned", { agent: e.agent });
		case "concluded": return N("event.concluded", { agent: e.agent });
		case "transferred": return N("event.transferred", { to: Object.values(e.to).join() });
		case "disposition": return N("event.disposition", { code: e.code });
		case "data": return N("event.data", { data: ls(e.set) });
		case "idle_alert": return N("event.idle");
		case "stopped": return N("event.stopped");
		default: return e.type, ua(e, t);
	}
}, ls = (t = {}) => Object.entries(t).map(([t, n]) => `${t} = ${e(String(n))}`).join(", "), us = (e) => N("talk.original", { time: i(e) });
function ds(t, n) {
	let r = n.party(t.by), i = t.by_staff ?? t.by_integration, a = !r && i ? e(i) : Y(r);
	return t.type === "note" ? r || i ? N("event.noteFrom", { name: a }) : N("event.note") : typeof t.audience == "object" ? N("event.toOne", {
		name: a,
		only: Y(n.party(t.audience.only))
	}) : t.audience === "staff" ? N("event.toColleagues", { name: a }) : t.audience === "supervisors" ? N("event.toSupervisors", { name: a }) : null;
}
// src/staff/describeCenter.ts
function ec(t, n) {
	switch (t.type) {
		case "identified": return sc(t, n);
		case "consult_requested": {
			let r = rc(t, n), i = N(`event.invited.${t.mode}`, {
				from: r,
				to: nc(t.target)
			});
			return t.note ? `${i}: ${e(t.note)}` : i;
		}
		case "consult_offered":
		case "consult_offer_ended": return null;
		case "consult_accepted": return ic(t, n)?.mode === "consult" ? N("event.consultBegan", { name: _(t.agent) }) : null;
		case "consult_ended": return lc(t, n);
		case "parked": {
			let e = N(t.on_due === "close" ? "event.parkedToClose" : "event.parked", { due: A(t.due) });
			return t.workbin ? `${e} (${h(t.workbin)})` : e;
		}
		case "unparked": return t.why === "pull" ? null : N(t.why === "message" || t.why === "due" ? `event.unparked.${t.why}` : "event.unparked");
		case "tags_changed": {
			let e = [...t.added.map((e) => `+${u(e)}`), ...t.removed.map((e) => `−${u(e)}`)];
			return N(t.of === "contact" ? "event.contactTags" : "event.tags", { changes: e.join(", ") });
		}
		case "reply_deadline_missed": return N(t.kind === "next_reply" ? "event.missedNextReply" : "event.missedFirstReply");
		default: return t.type, tc(t, n);
	}
}
function tc(e, t) {
	if (e.type === "assigned" && e.via) return N(e.via === "warm" ? "event.warmTransfer" : "event.taken", { name: _(e.agent) });
	if (e.type === "concluded" && (e.why === "parked" || e.why === "transferred" && ac(e, t)) || e.type === "joined" && oc(e.party, t) || e.type === "left" && oc(t.party(e.party), t)) return null;
}
var nc = (t) => e("agent" in t ? _(t.agent) : L(t.queue));
function rc({ by: t, by_staff: n, by_integration: r }, i) {
	return e(i.party(t)?.nick || (n ? _(n) : r) || N("role.system"));
}
function Q(e, t, n) {
	return e.events.peek().findLast((e) => e.type === t && n(e));
}
var ic = ({ consult: e }, t) => Q(t, "consult_requested", ({ seq: t }) => t === e), ac = ({ seq: e }, t) => Q(t, "assigned", (t) => t.seq === e + 1)?.via !== void 0, oc = (e, t) => e?.audience === "staff" && Q(t, "consult_accepted", ({ agent: t }) => t === e.agent) !== void 0;
function sc(e, t) {
	let n = Q(t, "identified", ({ seq: t }) => t < e.seq);
	return n ? n.contact_id === e.contact_id ? null : N("event.relinked") : N(e.verified ? "event.identifiedVerified" : "event.identified");
}
var cc = {
	declined: "event.invitationDeclined",
	timed_out: "event.invitationTimedOut",
	unavailable: "event.invitationUnavailable"
};
function lc(e, t) {
	let n = ic(e, t);
	if (!n || e.why === "assigned" || e.why === "replaced") return null;
	let r = Q(t, "consult_accepted", ({ consult: t }) => t === e.consult);
	return r ? n.mode === "consult" ? N("event.consultEnded", { name: _(r.agent) }) : null : N(cc[e.why] ?? "event.invitationCancelled", { name: nc(n.target) });
}
// src/staff/describe.ts
var uc = ({ events: e }) => e.peek().find((e) => e.type === "created")?.service ?? "";
function dc(e, t) {
	switch (e.type) {
		case "queued": return {
			...e,
			queue: L(e.queue)
		};
		case "offered":
		case "assigned":
		case "concluded": return {
			...e,
			agent: _(e.agent)
		};
		case "transferred": {
			let { to: n } = e;
			return "step" in n ? {
				...e,
				to: { step: D(n.step, uc(t)) }
			} : {
				...e,
				to: "agent" in n ? { agent: _(n.agent) } : { queue: L(n.queue) }
			};
		}
		case "disposition": return {
			...e,
			code: r(e.code)
		};
		default: return e;
	}
}
var el = ["offered", "assigned"], tl = (e, t) => {
	let n = ec(e, t);
	return n === void 0 ? el.includes(e.type) ? null : cs(dc(e, t), t) : n;
};
function nl({ by: t, by_staff: n, by_integration: r }, i) {
	let a = i.parties.value.get(t ?? 0), o = a?.role ?? (n ? "agent" : r ? "integration" : "flow"), s = a?.nick || (n ? _(n) : r);
	return [o !== "flow" && (o !== "customer" || s !== "Customer") && s && e(s), N(`role.${o}`)].filter(Boolean).join(" · ");
}
// src/staff/parts/Choose.tsx
var rl = 50;
function $(e, t) {
	let n = j(t).split(/\s+/), r = e.filter(({ label: e, hint: t = "", value: r }) => {
		let i = j(`${e} ${t} ${r}`);
		return n.every((e) => i.includes(e));
	}), [i = ""] = n, a = j(t), o = ({ label: e }) => j(e) === a ? 0 : 1, s = ({ label: e }) => +!j(e).startsWith(i);
	return r.sort((e, t) => o(e) - o(t) || (e.group === t.group ? s(e) - s(t) : 0));
}
var il = (e, t) => e.find(({ value: e }) => e === t) ?? e.find(({ value: e, label: n }) => [e, n].some((e) => j(e) === j(t)));
function al({ name: e, label: t, choices: n, text: r, onText: i, hint: a, trouble: o }) {
	let s = l(), c = w(null), u = w(null), d = y(!1), f = y(0), p = y(!1), m = !p.value && il(n, r) !== void 0, h = $(n, m ? "" : r).slice(0, rl), g = (e) => {
		d.value = e && n.length > 0, f.value = Math.max(0, m ? h.findIndex(({ label: e }) => e === r) : 0);
	}, _ = (e) => e === r ? h[f.value] : $(n, e)[0], v = (e) => {
		e && i(e.label), p.value = !1, d.value = !1;
	};
	return E(() => {
		c.current && c.current.value !== r && (c.current.value = r);
	}, [r]), E(() => {
		let { current: e } = u, { current: t } = c;
		if (!e || !t || (e.togglePopover(d.value), !d.value)) return;
		let n = t.getBoundingClientRect(), r = n.bottom + e.offsetHeight + 8 < innerHeight;
		Object.assign(e.style, {
			left: `${n.left}px`,
			width: `${n.width}px`,
			top: `${r ? n.bottom + 4 : Math.max(8, n.top - e.offsetHeight - 4)}px`
		}), e.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" });
	}), M("div", {
		class: "labelled choose",
		children: [
			M("label", {
				class: "label",
				for: s,
				children: t
			}),
			M("input", {
				ref: c,
				id: s,
				name: e,
				class: "field",
				role: "combobox",
				autocomplete: "off",
				dir: "auto",
				placeholder: a,
				"aria-expanded": d.value,
				"aria-controls": `${s}-list`,
				"aria-autocomplete": "list",
				"aria-activedescendant": d.value && h[f.value] ? `${s}-${f.value}` : void 0,
				"aria-invalid": o ? !0 : void 0,
				"aria-describedby": o ? `${s}-trouble` : void 0,
				onInput: ({ currentTarget: e }) => {
					p.value = !0, i(e.value), g(!0), f.value = 0;
				},
				onClick: () => {
					p.value = !1, g(!0);
				},
				onBlur: () => g(!1),
				onKeyDown: (e) => {
					let t = {
						ArrowDown: 1,
						ArrowUp: -1
					}[e.key];
					if (t) d.value ? f.value = (f.value + t + h.length) % Math.max(1, h.length) : g(!0);
					else if (e.key === "Enter" && d.value && _(e.currentTarget.value)) v(_(e.currentTarget.value));
					else if (e.key === "Escape" && d.value) d.value = !1;
					else return;
					e.preventDefault(), e.stopPropagation();
				}
			}),
			M("div", {
				id: `${s}-list`,
				ref: u,
				popover: "manual",
				role: "listbox",
				"aria-label": t,
				class: "menu choices",
				children: [h.map((e, t) => M("div", {
					id: `${s}-${t}`,
					role: "option",
					tabIndex: -1,
					"aria-selected": t === f.value,
					"data-value": e.value,
					onPointerDown: (e) => e.preventDefault(),
					onClick: () => v(e),
					children: [M("span", {
						class: "cut",
						dir: "auto",
						children: e.label
					}), M("span", {
						class: "soft small-text cut",
						children: e.hint ?? e.group
					})]
				}, e.value + e.group)), h.length === 0 && M("div", {
					tabIndex: -1,
					class: "soft",
					role: "option",
					"aria-selected": "false",
					"aria-disabled": "true",
					children: N("choose.none")
				})]
			}),
			o && M("p", {
				class: "trouble",
				id: `${s}-trouble`,
				role: "alert",
				children: o
			})
		]
	});
}
// src/staff/parts/Tags.tsx
var ol = 12;
function sl({ label: e, addLabel: t, tags: n, available: r, onChange: i, id: a }) {
	let o = y(""), s = r.filter((e) => !n.includes(e)).map((e) => ({
		value: e,
		label: u(e)
	})), c = i && s.length > 0;
	if (n.length === 0 && !c) return null;
	let l = $(s, o.value).slice(0, ol), f = (e, t) => {
		e && (t.closest("[popover]")?.hidePopover(), o.value = "", i?.({ add: [e] }));
	};
	return M("div", {
		class: "tags",
		role: "group",
		"aria-label": e,
		children: [n.map((e) => M("span", {
			class: "chip",
			children: [u(e), i && M("button", {
				type: "button",
				"aria-label": N("tags.remove", { tag: u(e) }),
				onClick: () => i({ remove: [e] }),
				children: M(d, { size: "small" })
			})]
		}, e)), c && M(ie, {
			...a ? { id: a } : {},
			label: t,
			icon: S,
			worded: !0,
			children: [
				M("input", {
					class: "field",
					"aria-label": N("tags.find"),
					placeholder: N("tags.find"),
					value: o.value,
					onInput: ({ currentTarget: e }) => o.value = e.value,
					onKeyDown: (e) => {
						e.key !== "Enter" || e.isComposing || (e.preventDefault(), f($(s, e.currentTarget.value)[0]?.value, e.currentTarget));
					}
				}),
				l.map(({ value: e, label: t }) => M(b, {
					bare: !0,
					small: !0,
					onClick: ({ currentTarget: t }) => f(e, t),
					children: t
				}, e)),
				l.length === 0 && M("p", {
					class: "soft",
					children: N("choose.none")
				})
			]
		})]
	});
}
// src/staff/record.ts
async function cl(e, t = "") {
	let { events: n } = await p("GET /v1/records/{session}/transcript", {
		path: { session: e },
		query: { through: t },
		timeoutMs: 6e4
	}), r = new se({
		session: e,
		store: new ue("sessionStorage", "holdfast.past."),
		isMe: (e) => e.agent === te.peek()?.agent,
		token: () => te.peek()?.token ?? "",
		through: t,
		transmit: () => {},
		reconnect: () => {}
	});
	for (let e of n) r.receive({ event: e });
	return r;
}
export { an as C, ot as D, R as E, dr as S, ct as T, aa as _, il as a, G as b, nc as c, os as d, ss as f, sa as g, Y as h, $ as i, us as l, da as m, sl as n, nl as o, no as p, al as r, tl as s, cl as t, ds as u, ta as v, tn as w, ur as x, di as y };
