import { $ as e, $n as t, $t as n, A as r, At as i, Bn as a, C as o, Cr as s, Dr as c, In as l, Jn as u, Jt as d, K as f, Kn as p, Ln as m, Lt as h, O as g, Q as _, St as v, T as y, U as b, Un as x, Wt as S, Xn as C, _t as w, at as ee, br as T, dt as E, en as D, er as te, et as ne, ft as re, gn as ie, gr as O, hn as k, hr as A, jn as ae, k as oe, ln as se, lr as j, lt as ce, mn as le, mr as ue, or as M, pr as de, pt as et, rr as N, tr as P, un as tt, ut as nt, vn as rt, wn as it, wr as F, wt as at, xr as ot, xt as st, yr as I, zn as ct } from "./shared.js";
// src/conversation/content/answers.ts
function lt({ type: e, items: t }) {
	return (e === "cards" ? t.flatMap(({ actions: e = [] }) => e.filter(({ url: e }) => !e)) : t).map(({ id: e = "", title: t = "" }) => ({
		id: e,
		title: t
	}));
}
function ut(e, { picked: t = [], values: n = {} }) {
	let r = lt(e).filter(({ id: e }) => t.includes(e)), i = e.items.filter(({ id: e }) => e && n[e]);
	return [...r.length ? [r.map(({ title: e }) => e).join(", ")] : [], ...i.map(({ id: e = "", title: t = "" }) => `${t}: ${n[e]}`)].join("\n");
}
var dt = (e) => e.map((e, t) => `${t + 1} ${e}`).join("\n");
function L(e, { items: t }) {
	let n = new Set(t.map(({ title: e }) => e?.trim().toLowerCase()).filter(Boolean)), r = e.split("\n"), i = (e) => {
		let t = e.trim().toLowerCase();
		return !t || n.has(t) || n.has(t.replace(/^(\d+|[-*•])[.):]?\s*/, ""));
	}, a = r.findLastIndex((e) => !i(e));
	return a < 0 ? e : r.slice(0, a + 1).join("\n");
}
function en(e, t) {
	let n = [];
	for (let r of e) {
		let e = t(r), i = n.at(-1);
		i?.[0] === e ? i[1].push(r) : n.push([e, [r]]);
	}
	return n;
}
// src/conversation/composer/keys.ts
function tn(e) {
	return e.key === "Enter" && !e.shiftKey && !e.isComposing && e.keyCode !== 229;
}
// src/conversation/composer/typing.ts
var nn = 1e3, rn = 5e3, an = class {
	constructor(e) {
		this.sentAt = -1e3, this.isOn = !1, this.notify = e;
	}
	typed(e) {
		if (!e) return this.stop();
		clearTimeout(this.idleTimer), clearTimeout(this.sendTimer), this.idleTimer = setTimeout(() => this.stop(), rn), this.sendTimer = setTimeout(() => this.send(e), Math.max(0, this.sentAt + nn - performance.now()));
	}
	stop() {
		clearTimeout(this.idleTimer), clearTimeout(this.sendTimer), this.isOn && (this.isOn = !1, this.sentAt = -1e3, this.notify(!1, ""));
	}
	send(e) {
		this.isOn = !0, this.sentAt = performance.now(), this.notify(!0, e);
	}
}, on = typeof CSS < "u" && CSS.supports?.("field-sizing", "content");
function sn(t) {
	let { draft: r, onSend: i, onTyping: a, onKey: o, before: c, after: l, focus: u } = t, f = I(null), p = I(a);
	p.current = a;
	let m = O(() => new an((e, t) => p.current?.(e, t)), []), h = r.value;
	T(() => {
		let { current: e } = f;
		e && (e.value !== h && (e.value = h), on || (e.style.height = "auto", e.style.height = `${e.scrollHeight}px`));
	}, [h]), s(() => (u && !document.activeElement?.closest("[popover]") && f.current?.focus(), () => m.stop()), []);
	let g = () => {
		let e = f.current?.value.trimEnd() ?? "";
		e.trim() && (r.value = "", m.stop(), i(e), f.current?.focus());
	};
	return n("form", {
		id: t.formId,
		class: `composer ${t.class ?? ""}`,
		onSubmit: (e) => {
			e.preventDefault(), g();
		},
		children: [
			c,
			n("textarea", {
				ref: f,
				id: t.id,
				name: t.name ?? "text",
				rows: 1,
				disabled: t.disabled,
				dir: "auto",
				"aria-label": t.label ?? N("write.label"),
				placeholder: t.hint ?? N("write.hint"),
				enterkeyhint: "send",
				...t.list ? {
					"aria-autocomplete": "list",
					"aria-controls": t.list.id,
					"aria-activedescendant": t.list.row
				} : {},
				onInput: ({ currentTarget: e }) => {
					r.value = e.value, m.typed(e.value);
				},
				onKeyDown: (e) => {
					!o?.(e) && tn(e) && (e.preventDefault(), g());
				}
			}),
			l ?? n(e, {
				type: "submit",
				primary: !0,
				iconLabel: N("write.send"),
				icon: d,
				class: "send"
			})
		]
	});
}
// src/conversation/composer/draft.ts
var cn = new Map(), ln = new ae("sessionStorage", "holdfast.tab.");
function un(e, t) {
	let n = e.prefix + t, r = cn.get(n);
	if (r) return r;
	let i = A(ln.get(n) ?? e.get(t) ?? "");
	return ue(() => {
		ln.set(n, i.value), i.value ? e.set(t, i.value) : e.remove(t);
	}), cn.set(n, i), i;
}
// src/conversation/text/links.ts
var dn = String.raw`(?:https?://|www\.)[\p{L}\p{M}\p{N}!#-;=?-_{-~]+`, R = String.raw`\p{sc=Latin}\d`, er = `[${R}-]{1,63}`, tr = String.raw`[${R}][${R}._%+'-]{0,63}@(?:${er}\.){1,8}\p{sc=Latin}{2,24}`, z = RegExp(`(${dn})|${tr}`, "giu"), nr = String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}]`, rr = new RegExp(String.raw`[a-z\d]/?を|[a-z\d][.,:;!?)]?${nr}`, "iu"), ir = 200, ar = {
	")": "(",
	"]": "[",
	"}": "{"
};
function or(e) {
	let t = rr.exec(e), n = t ? t.index + t[0].replace(/[^!-~]+$/, "").length : e.length, r = e.search(/[,;|](?:https?:\/\/|www\.)/i);
	r >= 0 && (n = Math.min(n, r));
	let i = [];
	for (let t = 0; t < n; t += 1) {
		let r = e.charAt(t);
		"([{".includes(r) ? i.push({
			bracket: r,
			at: t
		}) : ar[r] && i.pop()?.bracket !== ar[r] && (n = t);
	}
	for (n = Math.min(n, i[0]?.at ?? n); n > 0 && ".,:;!?'*".includes(e.charAt(n - 1));) --n;
	return e.slice(0, n);
}
function B(e) {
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
var sr = /(?:[\p{L}\p{M}\p{N}-]{1,63}\.){1,8}\p{L}[\p{L}\p{M}\p{N}-]{1,62}|\d{1,3}(?:\.\d{1,3}){3}/gu, cr = /^[^.]+\.(?:pdf|docx?|xlsx?|pptx?|csv|txt|html?|php|json|js|png|jpe?g|gif)$/, V = (e) => new URL(B(e) ?? "about:blank").hostname.replace(/^www\./, "");
function lr(e, t) {
	let { protocol: n, pathname: r } = new URL(t), i = n === "mailto:", a = e.normalize("NFKC").replace(/\p{Cf}/gu, "").toLowerCase(), o = r.toLowerCase();
	if (i && a.match(new RegExp(tr, "gu"))?.some((e) => e !== o)) return !0;
	let s = V(i ? `https://${o.split("@").at(-1)}` : t);
	return !i && ur(a).some((e) => typeof e != "string" && V(e.href) !== s) ? !0 : ((i ? a.replaceAll(o, " ") : a).replace(/(\.\p{L}{2,24})\/\S*/gu, "$1").match(sr) ?? []).some((e) => !cr.test(e) && !`.${s}`.endsWith(`.${V(`https://${e}`)}`));
}
function ur(e) {
	let t = [], n = 0;
	z.lastIndex = 0;
	for (let r = 0; r < ir; r += 1) {
		let r = z.exec(e);
		if (!r) break;
		let i = r[1] ? or(r[1]) : r[0], a = /^www/i.test(r[1] ?? "") && (/\w/.test(e.charAt(r.index - 1)) || !/\..+\../.test(i)) ? null : B(r[1] ? i : `mailto:${i.replaceAll("%", "%25")}`);
		a && (t.push(e.slice(n, r.index), {
			text: i,
			href: a
		}), n = r.index + i.length, z.lastIndex = n);
	}
	return [...t, e.slice(n)].filter(Boolean);
}
// src/conversation/text/Text.tsx
var H = A(null), dr = 8, ei;
async function ti() {
	for (let e = 0; e < dr && !H.peek(); e += 1) {
		let t = new URL(`assets/markdown.js${e ? `?retry=${Date.now()}` : ""}`, m).href;
		try {
			H.value = await import(t);
		} catch {
			await ct(l(e));
		}
	}
	ei = void 0;
}
function ni() {
	return H.peek() ? Promise.resolve() : ei ??= ti();
}
function U({ href: e, dir: t, children: r }) {
	return n("a", {
		href: e,
		title: e,
		dir: t,
		target: "_blank",
		rel: "noopener noreferrer nofollow",
		children: r
	});
}
function W({ text: e }) {
	let t = O(() => ur(e), [e]);
	return n(F, { children: t.map((e, t) => typeof e == "string" ? e : n(U, {
		href: e.href,
		dir: "ltr",
		children: e.text
	}, t)) });
}
function ri(e, t = !1) {
	if (typeof e == "string") return t ? e : n(W, { text: e });
	let { tag: r, children: i, value: a } = e, o = r === "a" && !t ? B(e.href ?? "") : null;
	if (r === "hr") return n("hr", {});
	if (o && lr(G(e), o)) {
		let t = n(U, {
			href: o,
			dir: "ltr",
			children: o.replace(/^mailto:/, "")
		});
		return [
			G(e),
			" (",
			t,
			")"
		];
	}
	let s = i.map((e) => ri(e, t || o !== null));
	return o ? n(U, {
		href: o,
		children: s
	}) : r === "a" ? t || !e.href || e.href === G(e) ? s : [s, ` (${e.href})`] : c(r, r === "code" || r === "pre" ? { dir: "ltr" } : { value: a }, s);
}
function ii({ text: e, markdown: t }) {
	let r = t ? H.value?.parse : void 0, i = O(() => r?.(e)?.map((e) => ri(e)) ?? n(W, { text: e }), [e, r]);
	return n("div", {
		class: "text",
		dir: "auto",
		children: i
	});
}
var G = (e) => typeof e == "string" ? e : e.children.map(G).join("") + ([
	"p",
	"li",
	"pre"
].includes(e.tag) ? " " : ""), ai = (e) => H.value?.parse(e)?.map(G).join("").trim() ?? e, oi = (e, t) => H.value?.toMarkup?.(e, t) ?? e;
// src/conversation/content/Choices.tsx
function si({ content: t, given: r, pick: i }) {
	let { type: a, items: o, multiple: s, button: c } = t, l = en(o, ({ section: e = "" }) => e), u = (e) => l.map(([t, r]) => n("div", {
		class: `picks ${a}`,
		...t ? {
			role: "group",
			"aria-label": t
		} : {},
		children: [t && n("b", {
			class: "section",
			children: t
		}), r.map(e)]
	}, t));
	return i ? s ? n("form", {
		class: "rich",
		onSubmit: (e) => {
			e.preventDefault();
			let t = new FormData(e.currentTarget).getAll("picked").map(String);
			t.length && q(() => i({ picked: t }))(e);
		},
		children: [u((e) => n("label", {
			class: "reply",
			children: [n("input", {
				type: "checkbox",
				name: "picked",
				value: e.id
			}), n(ci, { item: e })]
		}, e.id)), n(e, {
			type: "submit",
			primary: !0,
			children: c || N("write.send")
		})]
	}) : n("div", {
		class: "rich",
		children: u((e) => n("button", {
			type: "button",
			class: "reply",
			onClick: q(() => i({ picked: [e.id ?? ""] })),
			children: [n(ci, { item: e }), n(h, { mirror: !0 })]
		}, e.id))
	}) : n(F, { children: u((e) => n(K, {
		item: e,
		isPicked: !!r?.picked?.includes(e.id ?? "")
	}, e.id)) });
}
var ci = ({ item: { title: e, text: t } }) => n("span", {
	class: "grow",
	dir: "auto",
	children: [n("b", { children: e }), t && n("span", {
		class: "soft",
		children: t
	})]
});
function K({ item: e, isPicked: t }) {
	return n("span", {
		class: `reply ${t ? "picked" : ""}`,
		dir: "auto",
		title: e.text,
		children: [t && n(ce, { size: "small" }), e.title]
	});
}
var q = (e) => ({ currentTarget: t }) => {
	let n = t instanceof Element ? t.closest(".roll") : null;
	e(), n?.focus({ preventScroll: !0 });
};
// src/conversation/content/Links.tsx
function li({ content: e, pictures: t }) {
	return n("div", {
		class: "rich",
		children: e.items.map(({ title: r, text: i, image: a, url: o, file: s }, c) => n("div", {
			class: "slide",
			children: [
				t && n(ta, { url: a ?? (e.type === "media" ? o : void 0) }),
				o ? n(ea, {
					url: o,
					title: r || di(o)
				}) : n(ui, {
					title: r,
					file: s
				}),
				i && n("span", {
					class: "soft",
					dir: "auto",
					children: n(W, { text: i })
				})
			]
		}, c))
	});
}
var ui = ({ title: e, file: t }) => n("span", {
	class: "row",
	"data-file": t,
	children: [n(v, {}), n("b", {
		dir: "auto",
		children: e
	})]
}), di = (e) => {
	let t = B(e);
	return t ? new URL(t).host : e;
};
function ea({ url: e, title: t }) {
	return /^https:\/\//i.test(e) ? n("a", {
		class: "reply",
		href: e,
		target: "_blank",
		rel: "noopener noreferrer nofollow",
		title: e,
		children: [
			n(at, { size: "small" }),
			n("span", {
				class: "grow",
				dir: "auto",
				children: t
			}),
			n(h, { mirror: !0 })
		]
	}) : n("span", {
		dir: "auto",
		children: t
	});
}
function ta({ url: e }) {
	return !e || !/^https:\/\//i.test(e) ? null : n("img", {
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
var na = {
	email: "email",
	phone: "tel",
	date: "date"
}, ra = {
	email: "email",
	phone: "tel"
}, ia = ({ at: e = "", minutes: n }) => n ? `${t(e)} – ${t(Date.parse(e) + n * 6e4)}` : t(e), aa = {
	quick_replies: si,
	list: si,
	time: function({ content: e, given: t, pick: r }) {
		return n("div", {
			class: "rich",
			children: en(e.items, ({ at: e = "" }) => p(e)).map(([e, i]) => n("div", {
				class: "picks times",
				role: "group",
				"aria-label": e,
				children: [n("b", {
					class: "section",
					children: e
				}), i.map((e) => r ? n("button", {
					type: "button",
					class: "reply",
					title: C(e.at ?? ""),
					onClick: q(() => r({ picked: [e.id ?? ""] })),
					children: ia(e)
				}, e.id) : n(K, {
					item: { title: ia(e) },
					isPicked: !!t?.picked?.includes(e.id ?? "")
				}, e.id))]
			}, e))
		});
	},
	cards: 
	// src/conversation/content/Cards.tsx
	function({ content: e, given: t, pick: r, pictures: i }) {
		return n("ul", {
			class: "deck",
			children: e.items.map(({ title: e, text: a, image: o, actions: s = [] }, c) => n("li", {
				class: "slide",
				children: [
					i && n(ta, { url: o }),
					n("b", {
						dir: "auto",
						children: e
					}),
					a && n("span", {
						class: "soft",
						dir: "auto",
						children: n(W, { text: a })
					}),
					s.map(({ id: e = "", title: i = "", url: a }) => a ? n(ea, {
						url: a,
						title: i
					}, i) : r ? n("button", {
						type: "button",
						class: "reply",
						onClick: q(() => r({ picked: [e] })),
						children: i
					}, e) : n(K, {
						item: { title: i },
						isPicked: !!t?.picked?.includes(e)
					}, e))
				]
			}, c))
		});
	},
	form: function({ content: t, given: r, pick: i }) {
		let { items: a, button: o } = t;
		return i ? n("form", {
			class: "rich slide",
			onSubmit: (e) => {
				e.preventDefault();
				let t = [...new FormData(e.currentTarget)].map(([e, t]) => [e, String(t).trim()]), n = Object.fromEntries(t.filter(([, e]) => e));
				Object.keys(n).length && q(() => i({ values: n }))(e);
			},
			children: [a.map(({ id: e = "", title: t, text: r, input: i = "text", required: a = !1, choices: o }) => n(ne, {
				name: e,
				label: t,
				hint: r ?? (a ? void 0 : N("form.optional")),
				required: a,
				type: na[i] ?? "text",
				inputMode: i === "number" ? "decimal" : void 0,
				autocomplete: ra[i] ?? "on",
				choices: i === "choice" ? o?.map((e) => ({
					value: e,
					label: e
				})) : void 0,
				emptyLabel: N("form.choose")
			}, e)), n(e, {
				type: "submit",
				primary: !0,
				children: o || N("write.send")
			})]
		}) : n("dl", {
			class: "filled",
			children: a.map(({ id: e = "", title: t }) => n("div", { children: [n("dt", {
				dir: "auto",
				children: t
			}), n("dd", {
				dir: "auto",
				children: r?.values?.[e] ?? "…"
			})] }, e))
		});
	},
	link: li,
	media: li
};
function J({ content: e, given: t, pick: r, pictures: i = !1 }) {
	let a = aa[e.type];
	return a ? n(a, {
		content: e,
		given: t,
		pick: r,
		pictures: i
	}) : null;
}
function oa({ event: e, model: t, customer: r }) {
	let { content: i, seq: a } = e;
	if (!i) return null;
	let o = t.outbox.value.find(({ frame: e, state: t }) => e.answer?.to === a && t !== "refused"), s = t.answers.value.get(a) ?? o?.frame.answer;
	if (!r) return n(J, {
		content: i,
		given: s
	});
	let c = r === "over" || !!s || i.type === "quick_replies" && t.hasSentSince(a);
	return c && ![
		"cards",
		"link",
		"media"
	].includes(i.type) ? null : n(J, {
		content: i,
		given: s,
		pick: c ? void 0 : (e) => r(ut(i, e), {
			to: a,
			...e
		}),
		pictures: !0
	});
}
// src/conversation/files/Attach.tsx
function sa({ model: t, audience: r = "all", low: i = !1 }) {
	let { files: a } = t, o = I(null), c = !!a?.limits.value?.allowed, l = I(r);
	return l.current = r, s(() => void a?.loadLimits(), [a]), s(() => {
		let e = o.current?.closest("section");
		if (a && e && c) return la(e, (e) => a.add(e, l.current));
	}, [a, c]), !a || !c ? null : n(F, { children: [n("input", {
		ref: o,
		type: "file",
		hidden: !0,
		multiple: !0,
		accept: a.limits.value?.types.join(","),
		onChange: ({ currentTarget: e }) => {
			a.add(e.files ?? [], r), e.value = "";
		}
	}), n(e, {
		bare: !0,
		small: i,
		class: "attach",
		iconLabel: N("file.send"),
		icon: E,
		onClick: () => o.current?.click()
	})] });
}
var ca = (e) => [...e?.files ?? []];
function la(e, t) {
	let n = new AbortController(), r = (t, r) => e.addEventListener(t, r, { signal: n.signal }), i = (t) => e.classList.toggle("drops", t);
	return r("paste", (e) => {
		let n = ca(e.clipboardData);
		n.length && !e.clipboardData?.types.includes("text/plain") && (e.preventDefault(), t(n));
	}), r("dragover", (e) => {
		e.dataTransfer?.types.includes("Files") && (e.preventDefault(), i(!0));
	}), r("dragleave", (t) => {
		e.contains(t.relatedTarget) || i(!1);
	}), r("drop", (e) => {
		i(!1);
		let n = ca(e.dataTransfer);
		n.length && (e.preventDefault(), t(n));
	}), () => {
		i(!1), n.abort();
	};
}
// src/conversation/files/Uploads.tsx
var ua = [
	410,
	413,
	415,
	422
];
function da({ model: e }) {
	let { files: t } = e;
	return t?.uploads.value.length ? n("div", {
		class: "pending files",
		role: "group",
		"aria-label": N("file.pending"),
		children: t.uploads.value.map((t) => n(eo, {
			upload: t,
			model: e
		}, t.id))
	}) : null;
}
function eo({ upload: { id: t, file: r, sent: i, audience: a, error: o }, model: s }) {
	let c = M(r.name), l = () => s.files?.cancel(t);
	return n("div", {
		class: `message mine last ${o ? "refused" : "sending"} ${a === "all" ? "" : "hushed"}`,
		children: [n("div", {
			class: "what file",
			children: [
				n(v, { size: "large" }),
				n("span", {
					class: "cut grow",
					dir: "auto",
					children: r.name
				}),
				!o && n(e, {
					bare: !0,
					small: !0,
					class: "drop",
					iconLabel: N("file.cancel", { file: c }),
					icon: et,
					onClick: l
				}),
				!o && n("progress", {
					max: r.size || 1,
					value: i,
					"aria-label": N("file.progress", { file: c })
				})
			]
		}), o ? n("div", {
			class: "why",
			role: "alert",
			children: [
				n("p", { children: te(o) }),
				!ua.includes(o.status ?? 0) && n(e, {
					onClick: () => s.files?.retry(t),
					children: N("file.again")
				}),
				n(e, {
					bare: !0,
					onClick: l,
					children: N("talk.throwAway")
				})
			]
		}) : n("span", {
			class: "at",
			children: r.size > 0 && N("file.sent", {
				sent: P(i),
				all: P(r.size)
			})
		})]
	});
}
// src/conversation/Pending.tsx
function to({ model: e, onEdit: t, explain: r = te, describeWrite: i = () => "", actions: a, id: o }) {
	let s = e.outbox.value.filter(({ frame: e, state: t }) => e.op === "send" || t === "refused" && e.kind !== "read");
	return n("div", {
		class: "pending",
		id: o,
		role: "group",
		"aria-label": N("talk.pending"),
		children: s.map((o) => {
			let s = o.frame.text ?? i(o), c = o.state === "refused";
			return n("div", {
				class: `message mine last ${o.state}`,
				"data-id": o.frame.id,
				children: [
					n("div", {
						class: "what",
						...c ? { tabIndex: 0 } : {},
						children: n("p", {
							class: "text",
							dir: "auto",
							children: n(W, { text: o.frame.content ? L(s, o.frame.content) : s })
						})
					}),
					c ? n(no, {
						entry: o,
						reason: r(o.refusal ?? {}, o),
						model: e,
						onEdit: t
					}) : n("span", {
						class: "at state",
						children: [n(re, { size: "small" }), N("talk.sending")]
					}),
					a?.(o)
				]
			}, o.frame.id);
		})
	});
}
function no({ entry: t, reason: r, model: i, onEdit: a }) {
	return n("div", {
		class: "why",
		role: "alert",
		children: [
			n("p", { children: r }),
			t.frame.text !== void 0 && n(e, {
				class: "take-back",
				onClick: () => a(i.withdraw(t), t),
				children: N("talk.takeBack")
			}),
			n(e, {
				bare: !0,
				class: "throw-away",
				onClick: () => i.withdraw(t),
				children: N("talk.throwAway")
			})
		]
	});
}
// src/conversation/timeline/describe.ts
var ro = {
	empty: "talk.endedEmpty",
	longest_wait: "talk.endedWait",
	idle: "talk.endedIdle"
};
function Y(e) {
	return M(e?.nick || N("talk.someone"));
}
var io = (e, t) => {
	let n = (e, n) => {
		let r = t.party(n);
		return t.isMine(n) || !r || r.role === "flow" ? null : N(e, { name: Y(r) });
	};
	switch (e.type) {
		case "joined": return n("talk.joined", e.party.party);
		case "left": return e.reason === "closed" ? null : n("talk.left", e.party);
		case "away": return n("talk.away", e.party);
		case "back": return n("talk.back", e.party);
		case "message_deleted": return N("talk.retracted");
		case "closed": return N(ro[e.why] ?? "talk.ended");
		case "notice": return e.kind === "nick" ? N("talk.renamed", { name: M(e.nick) }) : e.kind === "file" ? N("talk.file", {
			name: Y(t.party(e.by)),
			file: M(e.name)
		}) : (e.kind, null);
		default: return e.type, null;
	}
};
// src/conversation/TypingIndicator.tsx
function ao({ model: e }) {
	return n("div", {
		class: "writing",
		children: [...e.typists.value].map(([t, r]) => {
			let i = e.parties.value.get(t);
			return n("div", {
				class: "message theirs last",
				children: [n(_, {
					name: i?.nick ?? "",
					highlighted: i?.role !== "customer"
				}), n("div", {
					class: "what",
					children: [n("span", {
						class: "unseen",
						children: N("talk.typing", { name: Y(i) })
					}), r ? n("span", {
						class: "preview",
						dir: "auto",
						children: r
					}) : n("span", {
						class: "dots",
						"aria-hidden": "true",
						children: [
							n("i", {}),
							n("i", {}),
							n("i", {})
						]
					})]
				})]
			}, t);
		})
	});
}
// src/conversation/timeline/Author.tsx
function oo({ label: e, by: t, model: r }) {
	return e ? n("p", {
		class: "author",
		children: e
	}) : n("span", {
		class: "unseen",
		children: [r.isMine(t) ? N("talk.you") : Y(r.parties.value.get(t ?? 0)), ": "]
	});
}
// src/conversation/timeline/Message.tsx
function so({ event: e, model: t, original: r, shown: i = e.text }) {
	let a = r && t.originals.value.get(e.seq), o = t.party(e.by)?.role, s = e.by === void 0 || o !== void 0 && o !== "customer";
	return n(F, { children: [n(ii, {
		text: a ? a.text : i || (e.type === "message" && e.email ? "…" : ""),
		markdown: s
	}), a && n("p", {
		class: "original",
		children: r(a.until)
	})] });
}
var co = ({ at: e }) => n("time", {
	dateTime: e,
	title: C(e),
	children: t(e)
});
function lo({ row: e, model: t, customer: r, whisper: i, author: a, original: o }) {
	let { event: s, mine: c, last: l } = e;
	if (i !== null) return n(es, {
		event: s,
		to: i,
		model: t,
		original: o
	});
	let u = t.parties.value.get(s.by ?? 0), d = s.type === "message" ? s.content : void 0, f = s.type === "message" && n(oa, {
		event: s,
		model: t,
		customer: r
	}), p = !u || u.role === "bot" || u.role === "flow", m = c ? "mine" : `theirs ${!u || u.role === "flow" ? "system" : u.role}`;
	return n("div", {
		class: `message ${m} ${l ? "last" : ""}`,
		"data-seq": s.seq,
		"data-id": s.id,
		children: [
			!c && (l ? n(_, {
				name: u?.nick ?? "",
				highlighted: !p,
				...p ? { icon: ee } : {}
			}) : n("span", { class: "face none" })),
			n("div", {
				class: "what",
				children: [
					n(oo, {
						label: a,
						by: s.by,
						model: t
					}),
					n(so, {
						event: s,
						model: t,
						original: o,
						shown: d ? L(s.text, d) : b(s)
					}),
					!r && f
				]
			}),
			r && f,
			n("span", {
				class: "at",
				children: [c && n(uo, {
					seq: s.seq,
					model: t
				}), n(co, { at: s.at })]
			})
		]
	});
}
function uo({ seq: e, model: t }) {
	let r = t.read.value >= e;
	return n(F, { children: [n(r ? nt : ce, { size: "small" }), n("span", {
		class: "mark",
		children: N(r ? "talk.read" : "talk.sent")
	})] });
}
function es({ event: e, to: t, ...r }) {
	return n("div", {
		class: `message whisper ${e.type}`,
		"data-seq": e.seq,
		"data-id": e.id,
		children: [
			n(st, {}),
			n("div", {
				class: "what",
				children: [n("b", { children: t }), n(so, {
					event: e,
					...r
				})]
			}),
			n("span", {
				class: "at",
				children: n(co, { at: e.at })
			})
		]
	});
}
function ts({ event: e, model: t }) {
	let { url: r } = e;
	return n("p", {
		class: "event",
		"data-seq": e.seq,
		children: [
			N("talk.shared", { name: t.isMine(e.by) ? N("talk.you") : Y(t.parties.value.get(e.by ?? 0)) }),
			" ",
			/^https?:\/\//i.test(r) ? n("a", {
				href: r,
				target: "_blank",
				rel: "noopener noreferrer nofollow",
				dir: "auto",
				children: r
			}) : n("span", {
				dir: "auto",
				children: r
			})
		]
	});
}
// src/conversation/files/SharedFile.tsx
var ns = [
	"image/png",
	"image/jpeg",
	"image/gif",
	"image/webp"
];
function rs({ event: e, model: r, isGone: i, whisper: a, author: o, isStaff: s, children: c }) {
	let { name: l, bytes: u, mime: d, seq: f, by: p, at: m } = e, h = r.isMine(p), g = j(!1), y = () => r.files?.link(f, !0).then(({ url: e }) => {
		g.value = !1, location.assign(`${e}?download=1`);
	}, () => g.value = !0), b = ns.includes(d) && !!r.files && !g.value;
	return n("div", {
		class: `message shared last ${a ? "whisper" : h ? "mine" : `theirs ${r.party(p)?.role ?? ""}`}`,
		"data-seq": f,
		"data-id": e.id,
		children: [
			a && n(st, {}),
			!a && !h && n(_, {
				name: r.party(p)?.nick ?? "",
				highlighted: !0
			}),
			n("div", {
				class: `what ${b && !i ? "picture" : "file"}`,
				children: [
					a ? n("b", { children: a }) : n(oo, {
						label: o,
						by: p,
						model: r
					}),
					i ? n("p", {
						class: "soft",
						children: N("file.gone", { file: M(l) })
					}) : b ? n(is, {
						seq: f,
						name: l,
						model: r,
						onError: () => g.value = !0
					}) : n("button", {
						type: "button",
						class: "open",
						onClick: y,
						disabled: !r.files,
						children: [
							n(v, { size: "large" }),
							n("span", {
								class: "cut",
								dir: "auto",
								children: l
							}),
							n("span", {
								class: "soft",
								children: P(u)
							}),
							r.files && n(w, {}),
							r.files && n("span", {
								class: "unseen",
								children: N("file.save")
							})
						]
					}),
					c,
					g.value && !i && n("p", {
						class: "trouble",
						children: N("file.trouble")
					})
				]
			}),
			n("span", {
				class: "at",
				children: [
					h && !a && !i && n(uo, {
						seq: f,
						model: r
					}),
					n("time", {
						dateTime: m,
						title: C(m),
						children: t(m)
					}),
					!i && r.files?.through === "" && (h || s) && n(as, {
						seq: f,
						name: l,
						model: r
					})
				]
			})
		]
	});
}
function is({ seq: e, name: t, model: r, onError: i }) {
	let a = j(""), o = j(0), c = (t) => r.files?.link(e, t).then((e) => a.value = e.url, i);
	s(() => void c(!1), [e]);
	let l = (t) => {
		if (t.button > 1) return;
		t.preventDefault();
		let n = window.open("about:blank");
		n && (n.opener = null), r.files?.link(e, !0).then((e) => n ? n.location.replace(e.url) : location.assign(`${e.url}?download=1`), () => {
			n?.close(), i();
		});
	}, u = () => r.files?.link(e).then((e) => a.value = e.url, () => {});
	return n("a", {
		href: a.value || void 0,
		target: "_blank",
		rel: "noopener noreferrer",
		onClick: l,
		onAuxClick: l,
		onPointerEnter: u,
		onFocus: u,
		"aria-label": N("file.open", { file: M(t) }),
		children: n("img", {
			src: a.value || void 0,
			alt: t,
			onLoad: () => o.value = 0,
			onError: () => {
				a.value && (o.value += 1, o.value > 1 ? i() : c(!0));
			}
		})
	});
}
function as({ seq: t, name: r, model: a }) {
	let o = j(!1), s = () => o.value = !1;
	return n(F, { children: [n(e, {
		bare: !0,
		small: !0,
		iconLabel: N("file.options", { file: M(r) }),
		icon: i,
		"aria-expanded": o.value,
		onClick: () => o.value = !o.value
	}), o.value && n(e, {
		small: !0,
		class: "delete",
		onClick: () => a.files?.remove(t).catch(s),
		children: N("file.sure")
	})] });
}
// src/conversation/timeline/Day.tsx
var os = A(Date.now());
setInterval(() => {
	new Date().getDate() !== new Date(os.value).getDate() && (os.value = Date.now());
}, 3e4);
function ss({ at: e }) {
	return n("p", {
		class: "day",
		children: p(e, os.value)
	});
}
// src/conversation/timeline/rows.ts
var X = (e) => `e${e.seq}`;
function cs(e, { model: t, describe: n, unread: r }) {
	let i = [], a = new Set(e.flatMap((e) => e.type === "file_gone" ? [e.of] : [])), o;
	for (let s of e) {
		let e = ls(s, t, n, a);
		e && (o && u(o.at, s.at) === 0 || i.push({
			kind: "day",
			key: `d${s.seq}`,
			at: s.at
		}), r !== void 0 && s.seq >= r && (o?.seq ?? 0) < r && i.push({
			kind: "new",
			key: "new"
		}), us(i.at(-1), e), i.push(e), o = s);
	}
	return i;
}
function ls(e, t, n, r) {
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
function us(e, t) {
	if (e?.kind !== "message" || t.kind !== "message") return;
	let n = e.event.by === t.event.by && e.event.audience === t.event.audience, r = Date.parse(t.event.at) - Date.parse(e.event.at) < 6e4;
	n && r && (e.last = !1);
}
// src/conversation/timeline/Timeline.tsx
var Z = 120, ds = 80;
function ec({ model: e, events: t = e.events, Row: r = tc, describe: i = io, whisper: a, author: o, original: c, customer: l, unread: u, pinned: d = 0, id: p, children: m }) {
	let h = I(null), g = I(!0), _ = I(0), v = I(0), y = j(Z), b = !!l, x = O(() => de(() => (e.parties.value, cs(b ? f(t.value) : t.value, {
		model: e,
		describe: (t) => i(t, e),
		unread: u
	}))), [
		e,
		t,
		i,
		u,
		b
	]), S = O(() => de(() => e.outbox.value.findLast(({ frame: e }) => e.op === "send")?.n), [e]).value, C = x.value.slice(-y.value - d), w = C.length < x.value.length, ee = () => {
		let { current: e } = h;
		e && g.current && !d && (e.scrollTop = e.scrollHeight);
	}, E = () => {
		let { current: e } = h;
		e && w && (v.current = e.scrollHeight - e.scrollTop, y.value += Z);
	};
	return T(() => {
		h.current && v.current && (h.current.scrollTop = h.current.scrollHeight - v.current), v.current = 0;
	}, [y.value]), T(() => {
		S && (g.current = !0);
	}, [S]), T(ee), T(() => void ni(), []), s(() => {
		let { current: e } = h;
		if (!e) return;
		let t = new ResizeObserver(ee);
		t.observe(e);
		for (let n of e.children) t.observe(n);
		return () => t.disconnect();
	}, [d]), n("section", {
		class: "roll",
		ref: h,
		onScroll: () => {
			let { current: e } = h;
			if (!e) return;
			let t = e.scrollTop < _.current;
			_.current = e.scrollTop;
			let n = e.scrollHeight - e.scrollTop - e.clientHeight < ds;
			g.current = n || g.current && !t, e.scrollTop < ds ? E() : g.current && y.value > Z && (y.value = Z);
		},
		tabIndex: 0,
		role: "group",
		"aria-label": N("talk.messages"),
		children: n("div", {
			class: o ? "flow authored" : "flow",
			children: [
				w && n("button", {
					type: "button",
					class: "button bare earlier",
					onClick: E,
					children: N("talk.earlier")
				}),
				n("div", {
					class: "log",
					id: p,
					role: "log",
					"aria-label": N("talk.messages"),
					"aria-relevant": "additions",
					children: C.map((t) => n(r, {
						row: t,
						model: e,
						whisper: a,
						author: o,
						original: c,
						customer: l
					}, t.key))
				}),
				m
			]
		})
	});
}
function tc({ row: e, model: t, whisper: r, author: i, original: a, customer: o }) {
	switch (e.kind) {
		case "day": return n(ss, { at: e.at });
		case "new": return n("p", {
			class: "fresh",
			children: N("talk.new")
		});
		case "line": return n("p", {
			class: `event ${e.event.type}`,
			"data-seq": e.event.seq,
			children: e.text
		});
		case "link": return n(ts, {
			event: e.event,
			model: t
		});
		case "file": return n(rs, {
			event: e.event,
			isGone: e.isGone,
			model: t,
			isStaff: !!r,
			author: i?.(e.event, t),
			whisper: r?.(e, t) ?? null
		});
		case "message": return n(lo, {
			row: e,
			model: t,
			customer: o,
			whisper: r?.(e, t) ?? null,
			author: i?.(e.event, t),
			original: a
		});
	}
}
// src/conversation/staff.ts
var nc = (e, t) => {
	switch (e.type) {
		case "queued": return x("event.queued", { queue: e.queue });
		case "offered": return x("event.offered", { agent: e.agent });
		case "assigned": return x("event.assigned", { agent: e.agent });
		case "concluded": return x("event.concluded", { agent: e.agent });
		case "transferred": return x("event.transferred", { to: Object.values(e.to).join() });
		case "disposition": return x("event.disposition", { code: e.code });
		case "data": return x("event.data", { data: rc(e.set) });
		case "idle_alert": return x("event.idle");
		case "stopped": return x("event.stopped");
		default: return e.type, io(e, t);
	}
}, rc = (e = {}) => Object.entries(e).map(([e, t]) => `${function(e) {
	let t = a(e.replace(/^(customer|system)\./, "").replace(/[.-]/g, " "));
	return e.startsWith("customer.") ? x("event.customerData", { name: M(t) }) : t;
}(e)} = ${M(String(t))}`).join(", "), ic = (e) => x("talk.original", { time: t(e) });
function ac(e, t) {
	let n = t.party(e.by), r = e.by_staff ?? e.by_integration, i = !n && r ? M(r) : Y(n);
	return e.type === "note" ? n || r ? x("event.noteFrom", { name: i }) : x("event.note") : typeof e.audience == "object" ? x("event.toOne", {
		name: i,
		only: Y(t.party(e.audience.only))
	}) : e.audience === "staff" ? x("event.toColleagues", { name: i }) : e.audience === "supervisors" ? x("event.toSupervisors", { name: i }) : null;
}
// src/staff/describeCenter.ts
function oc(e, t) {
	switch (e.type) {
		case "identified": return tl(e, t);
		case "consult_requested": {
			let n = lc(e, t), r = x(`event.invited.${e.mode}`, {
				from: n,
				to: cc(e.target)
			});
			return e.note ? `${r}: ${M(e.note)}` : r;
		}
		case "consult_offered":
		case "consult_offer_ended": return null;
		case "consult_accepted": return uc(e, t)?.mode === "consult" ? x("event.consultBegan", { name: D(e.agent) }) : null;
		case "consult_ended": return rl(e, t);
		case "parked": {
			let t = x(e.on_due === "close" ? "event.parkedToClose" : "event.parked", { due: C(e.due) });
			return e.workbin ? `${t} (${ie(e.workbin)})` : t;
		}
		case "unparked": return e.why === "pull" ? null : x(e.why === "message" || e.why === "due" ? `event.unparked.${e.why}` : "event.unparked");
		case "tags_changed": {
			let t = [...e.added.map((e) => `+${k(e)}`), ...e.removed.map((e) => `−${k(e)}`)];
			return x(e.of === "contact" ? "event.contactTags" : "event.tags", { changes: t.join(", ") });
		}
		case "reply_deadline_missed": return x(e.kind === "next_reply" ? "event.missedNextReply" : "event.missedFirstReply");
		case "follow_up_resolved": return e.replied_in ? x("event.followedUp") : x("event.followUpDismissed", { name: lc(e, t) });
		default: return e.type, sc(e, t);
	}
}
function sc(e, t) {
	if (e.type === "assigned" && e.via) return x(e.via === "warm" ? "event.warmTransfer" : "event.taken", { name: D(e.agent) });
	if (e.type === "concluded" && (e.why === "parked" || e.why === "transferred" && dc(e, t)) || e.type === "joined" && el(e.party, t) || e.type === "left" && el(t.party(e.party), t)) return null;
}
var cc = (e) => M("agent" in e ? D(e.agent) : se(e.queue));
function lc({ by: e, by_staff: t, by_integration: n }, r) {
	return M(r.party(e)?.nick || (t ? D(t) : n) || x("role.system"));
}
function Q(e, t, n) {
	return e.events.peek().findLast((e) => e.type === t && n(e));
}
var uc = ({ consult: e }, t) => Q(t, "consult_requested", ({ seq: t }) => t === e), dc = ({ seq: e }, t) => Q(t, "assigned", (t) => t.seq === e + 1)?.via !== void 0, el = (e, t) => e?.audience === "staff" && Q(t, "consult_accepted", ({ agent: t }) => t === e.agent) !== void 0;
function tl(e, t) {
	let n = Q(t, "identified", ({ seq: t }) => t < e.seq);
	return n ? n.contact_id === e.contact_id ? null : x("event.relinked") : x(e.verified ? "event.identifiedVerified" : "event.identified");
}
var nl = {
	declined: "event.invitationDeclined",
	timed_out: "event.invitationTimedOut",
	unavailable: "event.invitationUnavailable"
};
function rl(e, t) {
	let n = uc(e, t);
	if (!n || e.why === "assigned" || e.why === "replaced") return null;
	let r = Q(t, "consult_accepted", ({ consult: t }) => t === e.consult);
	return r ? n.mode === "consult" ? x("event.consultEnded", { name: D(r.agent) }) : null : x(nl[e.why] ?? "event.invitationCancelled", { name: cc(n.target) });
}
// src/staff/describe.ts
var il = ({ events: e }) => e.peek().find((e) => e.type === "created")?.service ?? "";
function al(e, t) {
	switch (e.type) {
		case "queued": return {
			...e,
			queue: se(e.queue)
		};
		case "offered":
		case "assigned":
		case "concluded": return {
			...e,
			agent: D(e.agent)
		};
		case "transferred": {
			let { to: n } = e;
			return "step" in n ? {
				...e,
				to: { step: le(n.step, il(t)) }
			} : {
				...e,
				to: "agent" in n ? { agent: D(n.agent) } : { queue: se(n.queue) }
			};
		}
		case "disposition": return {
			...e,
			code: tt(e.code)
		};
		default: return e;
	}
}
var ol = ["offered", "assigned"], sl = (e, t) => {
	let n = oc(e, t);
	return n === void 0 ? e.type === "data" && e.set?.["system.deferred"] ? y(e.set) : e.type === "data" && e.set?.["system.knowledge"] || ol.includes(e.type) ? null : nc(al(e, t), t) : n;
};
function cl({ by: e, by_staff: t, by_integration: n }, r) {
	let i = r.parties.value.get(e ?? 0), a = i?.role ?? (t ? "agent" : n ? "integration" : "flow"), o = i?.nick || (t ? D(t) : n);
	return [a !== "flow" && (a !== "customer" || g(o)) && o && M(o), x(`role.${a}`)].filter(Boolean).join(" · ");
}
// src/staff/parts/Choose.tsx
var ll = 50;
function $(e, t) {
	let n = o(t).split(/\s+/), r = e.filter(({ label: e, hint: t = "", value: r }) => {
		let i = o(`${e} ${t} ${r}`);
		return n.every((e) => i.includes(e));
	}), [i = ""] = n, a = o(t), s = ({ label: e }) => o(e) === a ? 0 : 1, c = ({ label: e }) => +!o(e).startsWith(i);
	return r.sort((e, t) => s(e) - s(t) || (e.group === t.group ? c(e) - c(t) : 0));
}
var ul = (e, t) => e.find(({ value: e }) => e === t) ?? e.find(({ value: e, label: n }) => [e, n].some((e) => o(e) === o(t)));
function dl({ name: e, label: t, choices: r, text: i, onText: a, hint: o, trouble: s }) {
	let c = ot(), l = I(null), u = I(null), d = j(!1), f = j(0), p = j(!1), m = !p.value && ul(r, i) !== void 0, h = $(r, m ? "" : i).slice(0, ll), g = (e) => {
		d.value = e && r.length > 0, f.value = Math.max(0, m ? h.findIndex(({ label: e }) => e === i) : 0);
	}, _ = (e) => e === i ? h[f.value] : $(r, e)[0], v = (e) => {
		e && a(e.label), p.value = !1, d.value = !1;
	};
	return T(() => {
		l.current && l.current.value !== i && (l.current.value = i);
	}, [i]), T(() => {
		let { current: e } = u, { current: t } = l;
		if (!e || !t || (e.togglePopover(d.value), !d.value)) return;
		let n = t.getBoundingClientRect(), r = n.bottom + e.offsetHeight + 8 < innerHeight;
		Object.assign(e.style, {
			left: `${n.left}px`,
			width: `${n.width}px`,
			top: `${r ? n.bottom + 4 : Math.max(8, n.top - e.offsetHeight - 4)}px`
		}), e.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" });
	}), n("div", {
		class: "labelled choose",
		children: [
			n("label", {
				class: "label",
				for: c,
				children: t
			}),
			n("input", {
				ref: l,
				id: c,
				name: e,
				class: "field",
				role: "combobox",
				autocomplete: "off",
				dir: "auto",
				placeholder: o,
				"aria-expanded": d.value,
				"aria-controls": `${c}-list`,
				"aria-autocomplete": "list",
				"aria-activedescendant": d.value && h[f.value] ? `${c}-${f.value}` : void 0,
				"aria-invalid": s ? !0 : void 0,
				"aria-describedby": s ? `${c}-trouble` : void 0,
				onInput: ({ currentTarget: e }) => {
					p.value = !0, a(e.value), g(!0), f.value = 0;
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
			n("div", {
				id: `${c}-list`,
				ref: u,
				popover: "manual",
				role: "listbox",
				"aria-label": t,
				class: "menu choices",
				children: [h.map((e, t) => n("div", {
					id: `${c}-${t}`,
					role: "option",
					tabIndex: -1,
					"aria-selected": t === f.value,
					"data-value": e.value,
					onPointerDown: (e) => e.preventDefault(),
					onClick: () => v(e),
					children: [n("span", {
						class: "cut",
						dir: "auto",
						children: e.label
					}), n("span", {
						class: "soft small-text cut",
						children: e.status || (e.hint ?? e.group)
					})]
				}, e.value + e.group)), h.length === 0 && n("div", {
					tabIndex: -1,
					class: "soft",
					role: "option",
					"aria-selected": "false",
					"aria-disabled": "true",
					children: x("choose.none")
				})]
			}),
			s && n("p", {
				class: "trouble",
				id: `${c}-trouble`,
				role: "alert",
				children: s
			})
		]
	});
}
// src/staff/parts/Tags.tsx
var eu = 12;
function tu({ label: t, addLabel: i, tags: a, available: o, onChange: s, id: c }) {
	let l = j(""), u = o.filter((e) => !a.includes(e)).map((e) => ({
		value: e,
		label: k(e)
	})), d = s && u.length > 0;
	if (a.length === 0 && !d) return null;
	let f = $(u, l.value).slice(0, eu), p = (e, t) => {
		e && (t.closest("[popover]")?.hidePopover(), l.value = "", s?.({ add: [e] }));
	};
	return n("div", {
		class: "tags",
		role: "group",
		"aria-label": t,
		children: [a.map((e) => n("span", {
			class: "chip",
			children: [k(e), s && n("button", {
				type: "button",
				"aria-label": x("tags.remove", { tag: k(e) }),
				onClick: () => s({ remove: [e] }),
				children: n(et, { size: "small" })
			})]
		}, e)), d && n(r, {
			...c ? { id: c } : {},
			label: i,
			icon: S,
			worded: !0,
			children: [
				n("input", {
					class: "field",
					"aria-label": x("tags.find"),
					placeholder: x("tags.find"),
					value: l.value,
					onInput: ({ currentTarget: e }) => l.value = e.value,
					onKeyDown: (e) => {
						e.key !== "Enter" || e.isComposing || (e.preventDefault(), p($(u, e.currentTarget.value)[0]?.value, e.currentTarget));
					}
				}),
				f.map(({ value: t, label: r }) => n(e, {
					bare: !0,
					small: !0,
					onClick: ({ currentTarget: e }) => p(t, e),
					children: r
				}, t)),
				f.length === 0 && n("p", {
					class: "soft",
					children: x("choose.none")
				})
			]
		})]
	});
}
// src/staff/record.ts
async function nu(e, t = "") {
	let { events: n } = await rt("GET /v1/records/{session}/transcript", {
		path: { session: e },
		query: { through: t },
		timeoutMs: 6e4
	}), r = new oe({
		session: e,
		store: new ae("sessionStorage", "holdfast.past."),
		isMe: (e) => e.agent === it.peek()?.agent,
		token: () => it.peek()?.token ?? "",
		through: t,
		transmit: () => {},
		reconnect: () => {}
	});
	for (let e of n) r.receive({ event: e });
	return r;
}
export { ni as C, tn as D, sn as E, L as O, oi as S, un as T, da as _, ul as a, W as b, cc as c, ec as d, tc as f, to as g, Y as h, $ as i, dt as k, ic as l, ao as m, tu as n, cl as o, rs as p, dl as r, sl as s, nu as t, ac as u, sa as v, ai as w, ii as x, J as y };
