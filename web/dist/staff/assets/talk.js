import { $n as e, A as t, Ar as n, Bn as r, Bt as i, C as a, Cr as o, Dn as s, Dr as c, Dt as l, Er as u, Hn as d, K as f, Kn as p, Nt as m, O as h, Pn as g, Sr as _, T as v, Tt as y, Un as b, Y as ee, Yn as x, Zn as S, Zt as te, _n as ne, _r as C, bt as re, ct as ie, fn as w, fr as T, ft as ae, gr as oe, gt as se, ht as ce, ir as E, k as le, lr as D, mt as ue, nn as O, nr as k, nt as A, or as j, pn as de, pt as et, qt as tt, rn as M, rr as nt, rt, tt as N, vn as P, vr as F, wr as it, wt as at, xn as ot, yn as st, yr as I, zn as ct } from "./shared.js";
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
function sn(e) {
	let { draft: t, onSend: n, onTyping: r, onKey: i, before: a, after: s, focus: c } = e, l = _(null), d = _(r);
	d.current = r;
	let f = I(() => new an((e, t) => d.current?.(e, t)), []), p = t.value;
	o(() => {
		let { current: e } = l;
		e && (e.value !== p && (e.value = p), on || (e.style.height = "auto", e.style.height = `${e.scrollHeight}px`));
	}, [p]), u(() => (c && !document.activeElement?.closest("[popover]") && l.current?.focus(), () => f.stop()), []);
	let m = () => {
		let e = l.current?.value.trimEnd() ?? "";
		e.trim() && (t.value = "", f.stop(), n(e), l.current?.focus());
	};
	return O("form", {
		id: e.formId,
		class: `composer ${e.class ?? ""}`,
		onSubmit: (e) => {
			e.preventDefault(), m();
		},
		children: [
			a,
			O("textarea", {
				ref: l,
				id: e.id,
				name: e.name ?? "text",
				rows: 1,
				disabled: e.disabled,
				dir: "auto",
				"aria-label": e.label ?? j("write.label"),
				placeholder: e.hint ?? j("write.hint"),
				enterkeyhint: "send",
				...e.list ? {
					"aria-autocomplete": "list",
					"aria-controls": e.list.id,
					"aria-activedescendant": e.list.row
				} : {},
				onInput: ({ currentTarget: e }) => {
					t.value = e.value, f.typed(e.value);
				},
				onKeyDown: (e) => {
					!i?.(e) && tn(e) && (e.preventDefault(), m());
				}
			}),
			s ?? O(A, {
				type: "submit",
				primary: !0,
				iconLabel: j("write.send"),
				icon: te,
				class: "send"
			})
		]
	});
}
// src/conversation/composer/draft.ts
var cn = new Map(), ln = new g("sessionStorage", "holdfast.tab.");
function un(e, t) {
	let n = e.prefix + t, r = cn.get(n);
	if (r) return r;
	let i = F(ln.get(n) ?? e.get(t) ?? "");
	return C(() => {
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
var H = F(null), dr = 8, ei;
async function ti() {
	for (let e = 0; e < dr && !H.peek(); e += 1) {
		let t = new URL(`assets/markdown.js${e ? `?retry=${Date.now()}` : ""}`, r).href;
		try {
			H.value = await import(t);
		} catch {
			await d(ct(e));
		}
	}
	ei = void 0;
}
function ni() {
	return H.peek() ? Promise.resolve() : ei ??= ti();
}
function U({ href: e, dir: t, children: n }) {
	return O("a", {
		href: e,
		title: e,
		dir: t,
		target: "_blank",
		rel: "noopener noreferrer nofollow",
		children: n
	});
}
function W({ text: e }) {
	let t = I(() => ur(e), [e]);
	return O(c, { children: t.map((e, t) => typeof e == "string" ? e : O(U, {
		href: e.href,
		dir: "ltr",
		children: e.text
	}, t)) });
}
function ri(e, t = !1) {
	if (typeof e == "string") return t ? e : O(W, { text: e });
	let { tag: r, children: i, value: a } = e, o = r === "a" && !t ? B(e.href ?? "") : null;
	if (r === "hr") return O("hr", {});
	if (o && lr(G(e), o)) {
		let t = O(U, {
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
	return o ? O(U, {
		href: o,
		children: s
	}) : r === "a" ? t || !e.href || e.href === G(e) ? s : [s, ` (${e.href})`] : n(r, r === "code" || r === "pre" ? { dir: "ltr" } : { value: a }, s);
}
function ii({ text: e, markdown: t }) {
	let n = t ? H.value?.parse : void 0, r = I(() => n?.(e)?.map((e) => ri(e)) ?? O(W, { text: e }), [e, n]);
	return O("div", {
		class: "text",
		dir: "auto",
		children: r
	});
}
var G = (e) => typeof e == "string" ? e : e.children.map(G).join("") + ([
	"p",
	"li",
	"pre"
].includes(e.tag) ? " " : ""), ai = (e) => H.value?.parse(e)?.map(G).join("").trim() ?? e, oi = (e, t) => H.value?.toMarkup?.(e, t) ?? e;
// src/conversation/content/Choices.tsx
function si({ content: e, given: t, pick: n }) {
	let { type: r, items: a, multiple: o, button: s } = e, l = en(a, ({ section: e = "" }) => e), u = (e) => l.map(([t, n]) => O("div", {
		class: `picks ${r}`,
		...t ? {
			role: "group",
			"aria-label": t
		} : {},
		children: [t && O("b", {
			class: "section",
			children: t
		}), n.map(e)]
	}, t));
	return n ? o ? O("form", {
		class: "rich",
		onSubmit: (e) => {
			e.preventDefault();
			let t = new FormData(e.currentTarget).getAll("picked").map(String);
			t.length && q(() => n({ picked: t }))(e);
		},
		children: [u((e) => O("label", {
			class: "reply",
			children: [O("input", {
				type: "checkbox",
				name: "picked",
				value: e.id
			}), O(ci, { item: e })]
		}, e.id)), O(A, {
			type: "submit",
			primary: !0,
			children: s || j("write.send")
		})]
	}) : O("div", {
		class: "rich",
		children: u((e) => O("button", {
			type: "button",
			class: "reply",
			onClick: q(() => n({ picked: [e.id ?? ""] })),
			children: [O(ci, { item: e }), O(i, { mirror: !0 })]
		}, e.id))
	}) : O(c, { children: u((e) => O(K, {
		item: e,
		isPicked: !!t?.picked?.includes(e.id ?? "")
	}, e.id)) });
}
var ci = ({ item: { title: e, text: t } }) => O("span", {
	class: "grow",
	dir: "auto",
	children: [O("b", { children: e }), t && O("span", {
		class: "soft",
		children: t
	})]
});
function K({ item: e, isPicked: t }) {
	return O("span", {
		class: `reply ${t ? "picked" : ""}`,
		dir: "auto",
		title: e.text,
		children: [t && O(ae, { size: "small" }), e.title]
	});
}
var q = (e) => ({ currentTarget: t }) => {
	let n = t instanceof Element ? t.closest(".roll") : null;
	e(), n?.focus({ preventScroll: !0 });
};
// src/conversation/content/Links.tsx
function li({ content: e, pictures: t }) {
	return O("div", {
		class: "rich",
		children: e.items.map(({ title: n, text: r, image: i, url: a, file: o }, s) => O("div", {
			class: "slide",
			children: [
				t && O(ta, { url: i ?? (e.type === "media" ? a : void 0) }),
				a ? O(ea, {
					url: a,
					title: n || di(a)
				}) : O(ui, {
					title: n,
					file: o
				}),
				r && O("span", {
					class: "soft",
					dir: "auto",
					children: O(W, { text: r })
				})
			]
		}, s))
	});
}
var ui = ({ title: e, file: t }) => O("span", {
	class: "row",
	"data-file": t,
	children: [O(y, {}), O("b", {
		dir: "auto",
		children: e
	})]
}), di = (e) => {
	let t = B(e);
	return t ? new URL(t).host : e;
};
function ea({ url: e, title: t }) {
	return /^https:\/\//i.test(e) ? O("a", {
		class: "reply",
		href: e,
		target: "_blank",
		rel: "noopener noreferrer nofollow",
		title: e,
		children: [
			O(l, { size: "small" }),
			O("span", {
				class: "grow",
				dir: "auto",
				children: t
			}),
			O(i, { mirror: !0 })
		]
	}) : O("span", {
		dir: "auto",
		children: t
	});
}
function ta({ url: e }) {
	return !e || !/^https:\/\//i.test(e) ? null : O("img", {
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
}, ia = ({ at: e = "", minutes: t }) => t ? `${k(e)} – ${k(Date.parse(e) + t * 6e4)}` : k(e), aa = {
	quick_replies: si,
	list: si,
	time: function({ content: t, given: n, pick: r }) {
		return O("div", {
			class: "rich",
			children: en(t.items, ({ at: e = "" }) => x(e)).map(([t, i]) => O("div", {
				class: "picks times",
				role: "group",
				"aria-label": t,
				children: [O("b", {
					class: "section",
					children: t
				}), i.map((t) => r ? O("button", {
					type: "button",
					class: "reply",
					title: e(t.at ?? ""),
					onClick: q(() => r({ picked: [t.id ?? ""] })),
					children: ia(t)
				}, t.id) : O(K, {
					item: { title: ia(t) },
					isPicked: !!n?.picked?.includes(t.id ?? "")
				}, t.id))]
			}, t))
		});
	},
	cards: 
	// src/conversation/content/Cards.tsx
	function({ content: e, given: t, pick: n, pictures: r }) {
		return O("ul", {
			class: "deck",
			children: e.items.map(({ title: e, text: i, image: a, actions: o = [] }, s) => O("li", {
				class: "slide",
				children: [
					r && O(ta, { url: a }),
					O("b", {
						dir: "auto",
						children: e
					}),
					i && O("span", {
						class: "soft",
						dir: "auto",
						children: O(W, { text: i })
					}),
					o.map(({ id: e = "", title: r = "", url: i }) => i ? O(ea, {
						url: i,
						title: r
					}, r) : n ? O("button", {
						type: "button",
						class: "reply",
						onClick: q(() => n({ picked: [e] })),
						children: r
					}, e) : O(K, {
						item: { title: r },
						isPicked: !!t?.picked?.includes(e)
					}, e))
				]
			}, s))
		});
	},
	form: function({ content: e, given: t, pick: n }) {
		let { items: r, button: i } = e;
		return n ? O("form", {
			class: "rich slide",
			onSubmit: (e) => {
				e.preventDefault();
				let t = [...new FormData(e.currentTarget)].map(([e, t]) => [e, String(t).trim()]), r = Object.fromEntries(t.filter(([, e]) => e));
				Object.keys(r).length && q(() => n({ values: r }))(e);
			},
			children: [r.map(({ id: e = "", title: t, text: n, input: r = "text", required: i = !1, choices: a }) => O(rt, {
				name: e,
				label: t,
				hint: n ?? (i ? void 0 : j("form.optional")),
				required: i,
				type: na[r] ?? "text",
				inputMode: r === "number" ? "decimal" : void 0,
				autocomplete: ra[r] ?? "on",
				choices: r === "choice" ? a?.map((e) => ({
					value: e,
					label: e
				})) : void 0,
				emptyLabel: j("form.choose")
			}, e)), O(A, {
				type: "submit",
				primary: !0,
				children: i || j("write.send")
			})]
		}) : O("dl", {
			class: "filled",
			children: r.map(({ id: e = "", title: n }) => O("div", { children: [O("dt", {
				dir: "auto",
				children: n
			}), O("dd", {
				dir: "auto",
				children: t?.values?.[e] ?? "…"
			})] }, e))
		});
	},
	link: li,
	media: li
};
function J({ content: e, given: t, pick: n, pictures: r = !1 }) {
	let i = aa[e.type];
	return i ? O(i, {
		content: e,
		given: t,
		pick: n,
		pictures: r
	}) : null;
}
function oa({ event: e, model: t, customer: n }) {
	let { content: r, seq: i } = e;
	if (!r) return null;
	let a = t.outbox.value.find(({ frame: e, state: t }) => e.answer?.to === i && t !== "refused"), o = t.answers.value.get(i) ?? a?.frame.answer;
	if (!n) return O(J, {
		content: r,
		given: o
	});
	let s = n === "over" || !!o || r.type === "quick_replies" && t.hasSentSince(i);
	return s && ![
		"cards",
		"link",
		"media"
	].includes(r.type) ? null : O(J, {
		content: r,
		given: o,
		pick: s ? void 0 : (e) => n(ut(r, e), {
			to: i,
			...e
		}),
		pictures: !0
	});
}
// src/conversation/files/Attach.tsx
function sa({ model: e, audience: t = "all", low: n = !1 }) {
	let { files: r } = e, i = _(null), a = !!r?.limits.value?.allowed, o = _(t);
	return o.current = t, u(() => void r?.loadLimits(), [r]), u(() => {
		let e = i.current?.closest("section");
		if (r && e && a) return la(e, (e) => r.add(e, o.current));
	}, [r, a]), !r || !a ? null : O(c, { children: [O("input", {
		ref: i,
		type: "file",
		hidden: !0,
		multiple: !0,
		accept: r.limits.value?.types.join(","),
		onChange: ({ currentTarget: e }) => {
			r.add(e.files ?? [], t), e.value = "";
		}
	}), O(A, {
		bare: !0,
		small: n,
		class: "attach",
		iconLabel: j("file.send"),
		icon: ue,
		onClick: () => i.current?.click()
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
	return t?.uploads.value.length ? O("div", {
		class: "pending files",
		role: "group",
		"aria-label": j("file.pending"),
		children: t.uploads.value.map((t) => O(eo, {
			upload: t,
			model: e
		}, t.id))
	}) : null;
}
function eo({ upload: { id: e, file: t, sent: n, audience: r, error: i }, model: a }) {
	let o = D(t.name), s = () => a.files?.cancel(e);
	return O("div", {
		class: `message mine last ${i ? "refused" : "sending"} ${r === "all" ? "" : "hushed"}`,
		children: [O("div", {
			class: "what file",
			children: [
				O(y, { size: "large" }),
				O("span", {
					class: "cut grow",
					dir: "auto",
					children: t.name
				}),
				!i && O(A, {
					bare: !0,
					small: !0,
					class: "drop",
					iconLabel: j("file.cancel", { file: o }),
					icon: se,
					onClick: s
				}),
				!i && O("progress", {
					max: t.size || 1,
					value: n,
					"aria-label": j("file.progress", { file: o })
				})
			]
		}), i ? O("div", {
			class: "why",
			role: "alert",
			children: [
				O("p", { children: nt(i) }),
				!ua.includes(i.status ?? 0) && O(A, {
					onClick: () => a.files?.retry(e),
					children: j("file.again")
				}),
				O(A, {
					bare: !0,
					onClick: s,
					children: j("talk.throwAway")
				})
			]
		}) : O("span", {
			class: "at",
			children: t.size > 0 && j("file.sent", {
				sent: E(n),
				all: E(t.size)
			})
		})]
	});
}
// src/conversation/Pending.tsx
function to({ model: e, onEdit: t, explain: n = nt, describeWrite: r = () => "", actions: i, id: a }) {
	let o = e.outbox.value.filter(({ frame: e, state: t }) => e.op === "send" || t === "refused" && e.kind !== "read");
	return O("div", {
		class: "pending",
		id: a,
		role: "group",
		"aria-label": j("talk.pending"),
		children: o.map((a) => {
			let o = a.frame.text ?? r(a), s = a.state === "refused";
			return O("div", {
				class: `message mine last ${a.state}`,
				"data-id": a.frame.id,
				children: [
					O("div", {
						class: "what",
						...s ? { tabIndex: 0 } : {},
						children: O("p", {
							class: "text",
							dir: "auto",
							children: O(W, { text: a.frame.content ? L(o, a.frame.content) : o })
						})
					}),
					s ? O(no, {
						entry: a,
						reason: n(a.refusal ?? {}, a),
						model: e,
						onEdit: t
					}) : O("span", {
						class: "at state",
						children: [O(ce, { size: "small" }), j("talk.sending")]
					}),
					i?.(a)
				]
			}, a.frame.id);
		})
	});
}
function no({ entry: e, reason: t, model: n, onEdit: r }) {
	return O("div", {
		class: "why",
		role: "alert",
		children: [
			O("p", { children: t }),
			e.frame.text !== void 0 && O(A, {
				class: "take-back",
				onClick: () => r(n.withdraw(e), e),
				children: j("talk.takeBack")
			}),
			O(A, {
				bare: !0,
				class: "throw-away",
				onClick: () => n.withdraw(e),
				children: j("talk.throwAway")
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
	return D(e?.nick || j("talk.someone"));
}
var io = (e, t) => {
	let n = (e, n) => {
		let r = t.party(n);
		return t.isMine(n) || !r || r.role === "flow" ? null : j(e, { name: Y(r) });
	};
	switch (e.type) {
		case "joined": return n("talk.joined", e.party.party);
		case "left": return e.reason === "closed" ? null : n("talk.left", e.party);
		case "away": return n("talk.away", e.party);
		case "back": return n("talk.back", e.party);
		case "message_deleted": return j("talk.retracted");
		case "closed": return j(ro[e.why] ?? "talk.ended");
		case "notice": return e.kind === "nick" ? j("talk.renamed", { name: D(e.nick) }) : e.kind === "file" ? j("talk.file", {
			name: Y(t.party(e.by)),
			file: D(e.name)
		}) : (e.kind, null);
		default: return e.type, null;
	}
};
// src/conversation/TypingIndicator.tsx
function ao({ model: e }) {
	return O("div", {
		class: "writing",
		children: [...e.typists.value].map(([t, n]) => {
			let r = e.parties.value.get(t);
			return O("div", {
				class: "message theirs last",
				children: [O(N, {
					name: r?.nick ?? "",
					highlighted: r?.role !== "customer"
				}), O("div", {
					class: "what",
					children: [O("span", {
						class: "unseen",
						children: j("talk.typing", { name: Y(r) })
					}), n ? O("span", {
						class: "preview",
						dir: "auto",
						children: n
					}) : O("span", {
						class: "dots",
						"aria-hidden": "true",
						children: [
							O("i", {}),
							O("i", {}),
							O("i", {})
						]
					})]
				})]
			}, t);
		})
	});
}
// src/conversation/timeline/Author.tsx
function oo({ label: e, by: t, model: n }) {
	return e ? O("p", {
		class: "author",
		children: e
	}) : O("span", {
		class: "unseen",
		children: [n.isMine(t) ? j("talk.you") : Y(n.parties.value.get(t ?? 0)), ": "]
	});
}
// src/conversation/timeline/Message.tsx
function so({ event: e, model: t, original: n, shown: r = e.text }) {
	let i = n && t.originals.value.get(e.seq), a = t.party(e.by)?.role, o = e.by === void 0 || a !== void 0 && a !== "customer";
	return O(c, { children: [O(ii, {
		text: i ? i.text : r || (e.type === "message" && e.email ? "…" : ""),
		markdown: o
	}), i && O("p", {
		class: "original",
		children: n(i.until)
	})] });
}
var co = ({ at: t }) => O("time", {
	dateTime: t,
	title: e(t),
	children: k(t)
});
function lo({ row: e, model: t, customer: n, whisper: r, author: i, original: a }) {
	let { event: o, mine: s, last: c } = e;
	if (r !== null) return O(es, {
		event: o,
		to: r,
		model: t,
		original: a
	});
	let l = t.parties.value.get(o.by ?? 0), u = o.type === "message" ? o.content : void 0, d = o.type === "message" && O(oa, {
		event: o,
		model: t,
		customer: n
	}), p = !l || l.role === "bot" || l.role === "flow", m = s ? "mine" : `theirs ${!l || l.role === "flow" ? "system" : l.role}`;
	return O("div", {
		class: `message ${m} ${c ? "last" : ""}`,
		"data-seq": o.seq,
		"data-id": o.id,
		children: [
			!s && (c ? O(N, {
				name: l?.nick ?? "",
				highlighted: !p,
				...p ? { icon: ie } : {}
			}) : O("span", { class: "face none" })),
			O("div", {
				class: "what",
				children: [
					O(oo, {
						label: i,
						by: o.by,
						model: t
					}),
					O(so, {
						event: o,
						model: t,
						original: a,
						shown: u ? L(o.text, u) : f(o)
					}),
					!n && d
				]
			}),
			n && d,
			O("span", {
				class: "at",
				children: [s && O(uo, {
					seq: o.seq,
					model: t
				}), O(co, { at: o.at })]
			})
		]
	});
}
function uo({ seq: e, model: t }) {
	let n = t.read.value >= e;
	return O(c, { children: [O(n ? et : ae, { size: "small" }), O("span", {
		class: "mark",
		children: j(n ? "talk.read" : "talk.sent")
	})] });
}
function es({ event: e, to: t, ...n }) {
	return O("div", {
		class: `message whisper ${e.type}`,
		"data-seq": e.seq,
		"data-id": e.id,
		children: [
			O(at, {}),
			O("div", {
				class: "what",
				children: [O("b", { children: t }), O(so, {
					event: e,
					...n
				})]
			}),
			O("span", {
				class: "at",
				children: O(co, { at: e.at })
			})
		]
	});
}
function ts({ event: e, model: t }) {
	let { url: n } = e;
	return O("p", {
		class: "event",
		"data-seq": e.seq,
		children: [
			j("talk.shared", { name: t.isMine(e.by) ? j("talk.you") : Y(t.parties.value.get(e.by ?? 0)) }),
			" ",
			/^https?:\/\//i.test(n) ? O("a", {
				href: n,
				target: "_blank",
				rel: "noopener noreferrer nofollow",
				dir: "auto",
				children: n
			}) : O("span", {
				dir: "auto",
				children: n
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
function rs({ event: t, model: n, isGone: r, whisper: i, author: a, isStaff: o, children: s }) {
	let { name: c, bytes: l, mime: u, seq: d, by: f, at: p } = t, m = n.isMine(f), h = T(!1), g = () => n.files?.link(d, !0).then(({ url: e }) => {
		h.value = !1, location.assign(`${e}?download=1`);
	}, () => h.value = !0), _ = ns.includes(u) && !!n.files && !h.value;
	return O("div", {
		class: `message shared last ${i ? "whisper" : m ? "mine" : `theirs ${n.party(f)?.role ?? ""}`}`,
		"data-seq": d,
		"data-id": t.id,
		children: [
			i && O(at, {}),
			!i && !m && O(N, {
				name: n.party(f)?.nick ?? "",
				highlighted: !0
			}),
			O("div", {
				class: `what ${_ && !r ? "picture" : "file"}`,
				children: [
					i ? O("b", { children: i }) : O(oo, {
						label: a,
						by: f,
						model: n
					}),
					r ? O("p", {
						class: "soft",
						children: j("file.gone", { file: D(c) })
					}) : _ ? O(is, {
						seq: d,
						name: c,
						model: n,
						onError: () => h.value = !0
					}) : O("button", {
						type: "button",
						class: "open",
						onClick: g,
						disabled: !n.files,
						children: [
							O(y, { size: "large" }),
							O("span", {
								class: "cut",
								dir: "auto",
								children: c
							}),
							O("span", {
								class: "soft",
								children: E(l)
							}),
							n.files && O(re, {}),
							n.files && O("span", {
								class: "unseen",
								children: j("file.save")
							})
						]
					}),
					s,
					h.value && !r && O("p", {
						class: "trouble",
						children: j("file.trouble")
					})
				]
			}),
			O("span", {
				class: "at",
				children: [
					m && !i && !r && O(uo, {
						seq: d,
						model: n
					}),
					O("time", {
						dateTime: p,
						title: e(p),
						children: k(p)
					}),
					!r && n.files?.through === "" && (m || o) && O(as, {
						seq: d,
						name: c,
						model: n
					})
				]
			})
		]
	});
}
function is({ seq: e, name: t, model: n, onError: r }) {
	let i = T(""), a = T(0), o = (t) => n.files?.link(e, t).then((e) => i.value = e.url, r);
	u(() => void o(!1), [e]);
	let s = (t) => {
		if (t.button > 1) return;
		t.preventDefault();
		let i = window.open("about:blank");
		i && (i.opener = null), n.files?.link(e, !0).then((e) => i ? i.location.replace(e.url) : location.assign(`${e.url}?download=1`), () => {
			i?.close(), r();
		});
	}, c = () => n.files?.link(e).then((e) => i.value = e.url, () => {});
	return O("a", {
		href: i.value || void 0,
		target: "_blank",
		rel: "noopener noreferrer",
		onClick: s,
		onAuxClick: s,
		onPointerEnter: c,
		onFocus: c,
		"aria-label": j("file.open", { file: D(t) }),
		children: O("img", {
			src: i.value || void 0,
			alt: t,
			onLoad: () => a.value = 0,
			onError: () => {
				i.value && (a.value += 1, a.value > 1 ? r() : o(!0));
			}
		})
	});
}
function as({ seq: e, name: t, model: n }) {
	let r = T(!1), i = () => r.value = !1;
	return O(c, { children: [O(A, {
		bare: !0,
		small: !0,
		iconLabel: j("file.options", { file: D(t) }),
		icon: m,
		"aria-expanded": r.value,
		onClick: () => r.value = !r.value
	}), r.value && O(A, {
		small: !0,
		class: "delete",
		onClick: () => n.files?.remove(e).catch(i),
		children: j("file.sure")
	})] });
}
// src/conversation/timeline/Day.tsx
var os = F(Date.now());
setInterval(() => {
	new Date().getDate() !== new Date(os.value).getDate() && (os.value = Date.now());
}, 3e4);
function ss({ at: e }) {
	return O("p", {
		class: "day",
		children: x(e, os.value)
	});
}
// src/conversation/timeline/rows.ts
var X = (e) => `e${e.seq}`;
function cs(e, { model: t, describe: n, unread: r }) {
	let i = [], a = new Set(e.flatMap((e) => e.type === "file_gone" ? [e.of] : [])), o;
	for (let s of e) {
		let e = ls(s, t, n, a);
		e && (o && S(o.at, s.at) === 0 || i.push({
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
function ec({ model: e, events: t = e.events, Row: n = tc, describe: r = io, whisper: i, author: a, original: s, customer: c, unread: l, pinned: d = 0, id: f, children: p }) {
	let m = _(null), h = _(!0), g = _(0), v = _(0), y = T(Z), b = !!c, x = I(() => oe(() => (e.parties.value, cs(b ? ee(t.value) : t.value, {
		model: e,
		describe: (t) => r(t, e),
		unread: l
	}))), [
		e,
		t,
		r,
		l,
		b
	]), S = I(() => oe(() => e.outbox.value.findLast(({ frame: e }) => e.op === "send")?.n), [e]).value, te = x.value.slice(-y.value - d), ne = te.length < x.value.length, C = () => {
		let { current: e } = m;
		e && h.current && !d && (e.scrollTop = e.scrollHeight);
	}, re = () => {
		let { current: e } = m;
		e && ne && (v.current = e.scrollHeight - e.scrollTop, y.value += Z);
	};
	return o(() => {
		m.current && v.current && (m.current.scrollTop = m.current.scrollHeight - v.current), v.current = 0;
	}, [y.value]), o(() => {
		S && (h.current = !0);
	}, [S]), o(C), o(() => void ni(), []), u(() => {
		let { current: e } = m;
		if (!e) return;
		let t = new ResizeObserver(C);
		t.observe(e);
		for (let n of e.children) t.observe(n);
		return () => t.disconnect();
	}, [d]), O("section", {
		class: "roll",
		ref: m,
		onScroll: () => {
			let { current: e } = m;
			if (!e) return;
			let t = e.scrollTop < g.current;
			g.current = e.scrollTop;
			let n = e.scrollHeight - e.scrollTop - e.clientHeight < ds;
			h.current = n || h.current && !t, e.scrollTop < ds ? re() : h.current && y.value > Z && (y.value = Z);
		},
		tabIndex: 0,
		role: "group",
		"aria-label": j("talk.messages"),
		children: O("div", {
			class: a ? "flow authored" : "flow",
			children: [
				ne && O("button", {
					type: "button",
					class: "button bare earlier",
					onClick: re,
					children: j("talk.earlier")
				}),
				O("div", {
					class: "log",
					id: f,
					role: "log",
					"aria-label": j("talk.messages"),
					"aria-relevant": "additions",
					children: te.map((t) => O(n, {
						row: t,
						model: e,
						whisper: i,
						author: a,
						original: s,
						customer: c
					}, t.key))
				}),
				p
			]
		})
	});
}
function tc({ row: e, model: t, whisper: n, author: r, original: i, customer: a }) {
	switch (e.kind) {
		case "day": return O(ss, { at: e.at });
		case "new": return O("p", {
			class: "fresh",
			children: j("talk.new")
		});
		case "line": return O("p", {
			class: `event ${e.event.type}`,
			"data-seq": e.event.seq,
			children: e.text
		});
		case "link": return O(ts, {
			event: e.event,
			model: t
		});
		case "file": return O(rs, {
			event: e.event,
			isGone: e.isGone,
			model: t,
			isStaff: !!n,
			author: r?.(e.event, t),
			whisper: n?.(e, t) ?? null
		});
		case "message": return O(lo, {
			row: e,
			model: t,
			customer: a,
			whisper: n?.(e, t) ?? null,
			author: r?.(e.event, t),
			original: i
		});
	}
}
// src/conversation/staff.ts
var nc = (e, t) => {
	switch (e.type) {
		case "queued": return p("event.queued", { queue: e.queue });
		case "offered": return p("event.offered", { agent: e.agent });
		case "assigned": return p("event.assigned", { agent: e.agent });
		case "concluded": return p("event.concluded", { agent: e.agent });
		case "transferred": return p("event.transferred", { to: Object.values(e.to).join() });
		case "disposition": return p("event.disposition", { code: e.code });
		case "data": return p("event.data", { data: ic(e.set) });
		case "idle_alert": return p("event.idle");
		case "stopped": return p("event.stopped");
		default: return e.type, io(e, t);
	}
};
function rc(e) {
	let t = b(e.replace(/^(customer|system)\./, "").replace(/[.-]/g, " "));
	return e.startsWith("customer.") ? p("event.customerData", { name: D(t) }) : t;
}
var ic = (e = {}) => Object.entries(e).map(([e, t]) => `${rc(e)} = ${D(String(t))}`).join(", "), ac = (e) => p("talk.original", { time: k(e) });
function oc(e, t) {
	let n = t.party(e.by), r = e.by_staff ?? e.by_integration, i = !n && r ? D(r) : Y(n);
	return e.type === "note" ? n || r ? p("event.noteFrom", { name: i }) : p("event.note") : typeof e.audience == "object" ? p("event.toOne", {
		name: i,
		only: Y(t.party(e.audience.only))
	}) : e.audience === "staff" ? p("event.toColleagues", { name: i }) : e.audience === "supervisors" ? p("event.toSupervisors", { name: i }) : null;
}
// src/staff/describeCenter.ts
function sc(t, n) {
	switch (t.type) {
		case "identified": return nl(t, n);
		case "consult_requested": {
			let e = uc(t, n), r = p(`event.invited.${t.mode}`, {
				from: e,
				to: lc(t.target)
			});
			return t.note ? `${r}: ${D(t.note)}` : r;
		}
		case "consult_offered":
		case "consult_offer_ended": return null;
		case "consult_accepted": return dc(t, n)?.mode === "consult" ? p("event.consultBegan", { name: M(t.agent) }) : null;
		case "consult_ended": return il(t, n);
		case "parked": {
			let n = p(t.on_due === "close" ? "event.parkedToClose" : "event.parked", { due: e(t.due) });
			return t.workbin ? `${n} (${st(t.workbin)})` : n;
		}
		case "unparked": return t.why === "pull" ? null : p(t.why === "message" || t.why === "due" ? `event.unparked.${t.why}` : "event.unparked");
		case "tags_changed": {
			let e = [...t.added.map((e) => `+${P(e)}`), ...t.removed.map((e) => `−${P(e)}`)];
			return p(t.of === "contact" ? "event.contactTags" : "event.tags", { changes: e.join(", ") });
		}
		case "reply_deadline_missed": return p(t.kind === "next_reply" ? "event.missedNextReply" : "event.missedFirstReply");
		case "follow_up_resolved": return t.replied_in ? p("event.followedUp") : p("event.followUpDismissed", { name: uc(t, n) });
		default: return t.type, cc(t, n);
	}
}
function cc(e, t) {
	if (e.type === "assigned" && e.via) return p(e.via === "warm" ? "event.warmTransfer" : "event.taken", { name: M(e.agent) });
	if (e.type === "concluded" && (e.why === "parked" || e.why === "transferred" && el(e, t)) || e.type === "joined" && tl(e.party, t) || e.type === "left" && tl(t.party(e.party), t)) return null;
}
var lc = (e) => D("agent" in e ? M(e.agent) : w(e.queue));
function uc({ by: e, by_staff: t, by_integration: n }, r) {
	return D(r.party(e)?.nick || (t ? M(t) : n) || p("role.system"));
}
function Q(e, t, n) {
	return e.events.peek().findLast((e) => e.type === t && n(e));
}
var dc = ({ consult: e }, t) => Q(t, "consult_requested", ({ seq: t }) => t === e), el = ({ seq: e }, t) => Q(t, "assigned", (t) => t.seq === e + 1)?.via !== void 0, tl = (e, t) => e?.audience === "staff" && Q(t, "consult_accepted", ({ agent: t }) => t === e.agent) !== void 0;
function nl(e, t) {
	let n = Q(t, "identified", ({ seq: t }) => t < e.seq);
	return n ? n.contact_id === e.contact_id ? null : p("event.relinked") : p(e.verified ? "event.identifiedVerified" : "event.identified");
}
var rl = {
	declined: "event.invitationDeclined",
	timed_out: "event.invitationTimedOut",
	unavailable: "event.invitationUnavailable"
};
function il(e, t) {
	let n = dc(e, t);
	if (!n || e.why === "assigned" || e.why === "replaced") return null;
	let r = Q(t, "consult_accepted", ({ consult: t }) => t === e.consult);
	return r ? n.mode === "consult" ? p("event.consultEnded", { name: M(r.agent) }) : null : p(rl[e.why] ?? "event.invitationCancelled", { name: lc(n.target) });
}
// src/staff/describe.ts
var al = ({ events: e }) => e.peek().find((e) => e.type === "created")?.service ?? "";
function ol(e, t) {
	switch (e.type) {
		case "queued": return {
			...e,
			queue: w(e.queue)
		};
		case "offered":
		case "assigned":
		case "concluded": return {
			...e,
			agent: M(e.agent)
		};
		case "transferred": {
			let { to: n } = e;
			return "step" in n ? {
				...e,
				to: { step: ne(n.step, al(t)) }
			} : {
				...e,
				to: "agent" in n ? { agent: M(n.agent) } : { queue: w(n.queue) }
			};
		}
		case "disposition": return {
			...e,
			code: de(e.code)
		};
		default: return e;
	}
}
var sl = ["offered", "assigned"], cl = (e, t) => {
	let n = sc(e, t);
	return n === void 0 ? e.type === "data" && e.set?.["system.deferred"] ? v(e.set) : e.type === "data" && e.set?.["system.knowledge"] || sl.includes(e.type) ? null : nc(ol(e, t), t) : n;
};
function ll({ by: e, by_staff: t, by_integration: n }, r) {
	let i = r.parties.value.get(e ?? 0), a = i?.role ?? (t ? "agent" : n ? "integration" : "flow"), o = i?.nick || (t ? M(t) : n);
	return [a !== "flow" && (a !== "customer" || h(o)) && o && D(o), p(`role.${a}`)].filter(Boolean).join(" · ");
}
// src/staff/parts/Choose.tsx
var ul = 50;
function $(e, t) {
	let n = a(t).split(/\s+/), r = e.filter(({ label: e, hint: t = "", value: r }) => {
		let i = a(`${e} ${t} ${r}`);
		return n.every((e) => i.includes(e));
	}), [i = ""] = n, o = a(t), s = ({ label: e }) => a(e) === o ? 0 : 1, c = ({ label: e }) => +!a(e).startsWith(i);
	return r.sort((e, t) => s(e) - s(t) || (e.group === t.group ? c(e) - c(t) : 0));
}
var dl = (e, t) => e.find(({ value: e }) => e === t) ?? e.find(({ value: e, label: n }) => [e, n].some((e) => a(e) === a(t)));
function eu({ name: e, label: t, choices: n, text: r, onText: i, hint: a, trouble: s }) {
	let c = it(), l = _(null), u = _(null), d = T(!1), f = T(0), m = T(!1), h = !m.value && dl(n, r) !== void 0, g = $(n, h ? "" : r).slice(0, ul), v = (e) => {
		d.value = e && n.length > 0, f.value = Math.max(0, h ? g.findIndex(({ label: e }) => e === r) : 0);
	}, y = (e) => e === r ? g[f.value] : $(n, e)[0], b = (e) => {
		e && i(e.label), m.value = !1, d.value = !1;
	};
	return o(() => {
		l.current && l.current.value !== r && (l.current.value = r);
	}, [r]), o(() => {
		let { current: e } = u, { current: t } = l;
		if (!e || !t || (e.togglePopover(d.value), !d.value)) return;
		let n = t.getBoundingClientRect(), r = n.bottom + e.offsetHeight + 8 < innerHeight;
		Object.assign(e.style, {
			left: `${n.left}px`,
			width: `${n.width}px`,
			top: `${r ? n.bottom + 4 : Math.max(8, n.top - e.offsetHeight - 4)}px`
		}), e.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" });
	}), O("div", {
		class: "labelled choose",
		children: [
			O("label", {
				class: "label",
				for: c,
				children: t
			}),
			O("input", {
				ref: l,
				id: c,
				name: e,
				class: "field",
				role: "combobox",
				autocomplete: "off",
				dir: "auto",
				placeholder: a,
				"aria-expanded": d.value,
				"aria-controls": `${c}-list`,
				"aria-autocomplete": "list",
				"aria-activedescendant": d.value && g[f.value] ? `${c}-${f.value}` : void 0,
				"aria-invalid": s ? !0 : void 0,
				"aria-describedby": s ? `${c}-trouble` : void 0,
				onInput: ({ currentTarget: e }) => {
					m.value = !0, i(e.value), v(!0), f.value = 0;
				},
				onClick: () => {
					m.value = !1, v(!0);
				},
				onBlur: () => v(!1),
				onKeyDown: (e) => {
					let t = {
						ArrowDown: 1,
						ArrowUp: -1
					}[e.key];
					if (t) d.value ? f.value = (f.value + t + g.length) % Math.max(1, g.length) : v(!0);
					else if (e.key === "Enter" && d.value && y(e.currentTarget.value)) b(y(e.currentTarget.value));
					else if (e.key === "Escape" && d.value) d.value = !1;
					else return;
					e.preventDefault(), e.stopPropagation();
				}
			}),
			O("div", {
				id: `${c}-list`,
				ref: u,
				popover: "manual",
				role: "listbox",
				"aria-label": t,
				class: "menu choices",
				children: [g.map((e, t) => O("div", {
					id: `${c}-${t}`,
					role: "option",
					tabIndex: -1,
					"aria-selected": t === f.value,
					"data-value": e.value,
					onPointerDown: (e) => e.preventDefault(),
					onClick: () => b(e),
					children: [O("span", {
						class: "cut",
						dir: "auto",
						children: e.label
					}), O("span", {
						class: "soft small-text cut",
						children: e.status || (e.hint ?? e.group)
					})]
				}, e.value + e.group)), g.length === 0 && O("div", {
					tabIndex: -1,
					class: "soft",
					role: "option",
					"aria-selected": "false",
					"aria-disabled": "true",
					children: p("choose.none")
				})]
			}),
			s && O("p", {
				class: "trouble",
				id: `${c}-trouble`,
				role: "alert",
				children: s
			})
		]
	});
}
// src/staff/parts/Tags.tsx
var tu = 12;
function nu({ label: e, addLabel: n, tags: r, available: i, onChange: a, id: o }) {
	let s = T(""), c = i.filter((e) => !r.includes(e)).map((e) => ({
		value: e,
		label: P(e)
	})), l = a && c.length > 0;
	if (r.length === 0 && !l) return null;
	let u = $(c, s.value).slice(0, tu), d = (e, t) => {
		e && (t.closest("[popover]")?.hidePopover(), s.value = "", a?.({ add: [e] }));
	};
	return O("div", {
		class: "tags",
		role: "group",
		"aria-label": e,
		children: [r.map((e) => O("span", {
			class: "chip",
			children: [P(e), a && O("button", {
				type: "button",
				"aria-label": p("tags.remove", { tag: P(e) }),
				onClick: () => a({ remove: [e] }),
				children: O(se, { size: "small" })
			})]
		}, e)), l && O(t, {
			...o ? { id: o } : {},
			label: n,
			icon: tt,
			worded: !0,
			children: [
				O("input", {
					class: "field",
					"aria-label": p("tags.find"),
					placeholder: p("tags.find"),
					value: s.value,
					onInput: ({ currentTarget: e }) => s.value = e.value,
					onKeyDown: (e) => {
						e.key !== "Enter" || e.isComposing || (e.preventDefault(), d($(c, e.currentTarget.value)[0]?.value, e.currentTarget));
					}
				}),
				u.map(({ value: e, label: t }) => O(A, {
					bare: !0,
					small: !0,
					onClick: ({ currentTarget: t }) => d(e, t),
					children: t
				}, e)),
				u.length === 0 && O("p", {
					class: "soft",
					children: p("choose.none")
				})
			]
		})]
	});
}
// src/staff/record.ts
async function ru(e, t = "") {
	let { events: n } = await ot("GET /v1/records/{session}/transcript", {
		path: { session: e },
		query: { through: t },
		timeoutMs: 6e4
	}), r = new le({
		session: e,
		store: new g("sessionStorage", "holdfast.past."),
		isMe: (e) => e.agent === s.peek()?.agent,
		token: () => s.peek()?.token ?? "",
		through: t,
		transmit: () => {},
		reconnect: () => {}
	});
	for (let e of n) r.receive({ event: e });
	return r;
}
export { dt as A, oi as C, sn as D, un as E, tn as O, ii as S, ai as T, to as _, dl as a, J as b, lc as c, oc as d, ec as f, Y as g, ao as h, $ as i, L as k, rc as l, rs as m, nu as n, ll as o, tc as p, eu as r, cl as s, ru as t, ac as u, da as v, ni as w, W as x, sa as y };
