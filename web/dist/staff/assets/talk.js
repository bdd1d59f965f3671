import { $ as e, $n as t, An as n, B as r, Cn as i, Dt as a, Fn as o, G as s, Gn as c, Gt as l, Hn as u, It as d, Jn as f, Kt as p, Lt as m, M as h, Mn as g, On as _, Q as v, Qn as y, Qt as b, R as x, Rn as S, St as C, Tn as w, Un as T, Wn as E, X as D, Xn as ee, Xt as O, Y as k, Yn as A, Z as j, Zt as M, d as N, en as te, fn as ne, g as re, h as ie, hn as ae, ht as oe, jt as se, kn as ce, lt as le, nr as ue, nt as de, ot as et, p as tt, pn as nt, rn as rt, sn as it, st as P, xn as at, y as ot, yn as F, z as I } from "./shared.js";
// src/conversation/content/answers.ts
function st({ type: e, items: t }) {
	return (e === "cards" ? t.flatMap(({ actions: e = [] }) => e.filter(({ url: e }) => !e)) : t).map(({ id: e = "", title: t = "" }) => ({
		id: e,
		title: t
	}));
}
function ct(e, { picked: t = [], values: n = {} }) {
	let r = st(e).filter(({ id: e }) => t.includes(e)), i = e.items.filter(({ id: e }) => e && n[e]);
	return [...r.length ? [r.map(({ title: e }) => e).join(", ")] : [], ...i.map(({ id: e = "", title: t = "" }) => `${t}: ${n[e]}`)].join("\n");
}
var lt = (e) => e.map((e, t) => `${t + 1} ${e}`).join("\n");
function L(e, { items: t }) {
	let n = new Set(t.map(({ title: e }) => e?.trim().toLowerCase()).filter(Boolean)), r = e.split("\n"), i = (e) => {
		let t = e.trim().toLowerCase();
		return !t || n.has(t) || n.has(t.replace(/^(\d+|[-*•])[.):]?\s*/, ""));
	}, a = r.findLastIndex((e) => !i(e));
	return a < 0 ? e : r.slice(0, a + 1).join("\n");
}
function ut(e, t) {
	let n = [];
	for (let r of e) {
		let e = t(r), i = n.at(-1);
		i?.[0] === e ? i[1].push(r) : n.push([e, [r]]);
	}
	return n;
}
// src/conversation/composer/keys.ts
function dt(e) {
	return e.key === "Enter" && !e.shiftKey && !e.isComposing && e.keyCode !== 229;
}
// src/conversation/composer/typing.ts
var en = 1e3, tn = 5e3, nn = class {
	constructor(e) {
		this.sentAt = -1e3, this.isOn = !1, this.notify = e;
	}
	typed(e) {
		if (!e) return this.stop();
		clearTimeout(this.idleTimer), clearTimeout(this.sendTimer), this.idleTimer = setTimeout(() => this.stop(), tn), this.sendTimer = setTimeout(() => this.send(e), Math.max(0, this.sentAt + en - performance.now()));
	}
	stop() {
		clearTimeout(this.idleTimer), clearTimeout(this.sendTimer), this.isOn && (this.isOn = !1, this.sentAt = -1e3, this.notify(!1, ""));
	}
	send(e) {
		this.isOn = !0, this.sentAt = performance.now(), this.notify(!0, e);
	}
}, rn = typeof CSS < "u" && CSS.supports?.("field-sizing", "content");
function an(e) {
	let { draft: t, onSend: n, onTyping: r, onKey: i, before: a, after: o, focus: s } = e, l = f(null), u = f(r);
	u.current = r;
	let p = c(() => new nn((e, t) => u.current?.(e, t)), []), m = t.value;
	A(() => {
		let { current: e } = l;
		e && (e.value !== m && (e.value = m), rn || (e.style.height = "auto", e.style.height = `${e.scrollHeight}px`));
	}, [m]), y(() => (s && !document.activeElement?.closest("[popover]") && l.current?.focus(), () => p.stop()), []);
	let h = () => {
		let e = l.current?.value.trimEnd() ?? "";
		e.trim() && (t.value = "", p.stop(), n(e), l.current?.focus());
	};
	return d("form", {
		id: e.formId,
		class: `composer ${e.class ?? ""}`,
		onSubmit: (e) => {
			e.preventDefault(), h();
		},
		children: [
			a,
			d("textarea", {
				ref: l,
				id: e.id,
				name: e.name ?? "text",
				rows: 1,
				disabled: e.disabled,
				dir: "auto",
				"aria-label": e.label ?? g("write.label"),
				placeholder: e.hint ?? g("write.hint"),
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
					!i?.(e) && dt(e) && (e.preventDefault(), h());
				}
			}),
			o ?? d(I, {
				type: "submit",
				primary: !0,
				iconLabel: g("write.send"),
				icon: se,
				class: "send"
			})
		]
	});
}
// src/conversation/composer/draft.ts
var on = new Map(), sn = new it("sessionStorage", "holdfast.tab.");
function cn(e, t) {
	let n = e.prefix + t, r = on.get(n);
	if (r) return r;
	let i = E(sn.get(n) ?? e.get(t) ?? "");
	return T(() => {
		sn.set(n, i.value), i.value ? e.set(t, i.value) : e.remove(t);
	}), on.set(n, i), i;
}
// src/conversation/text/links.ts
var ln = String.raw`(?:https?://|www\.)[\p{L}\p{M}\p{N}!#-;=?-_{-~]+`, R = String.raw`\p{sc=Latin}\d`, un = `[${R}-]{1,63}`, dn = String.raw`[${R}][${R}._%+'-]{0,63}@(?:${un}\.){1,8}\p{sc=Latin}{2,24}`, z = RegExp(`(${ln})|${dn}`, "giu"), er = String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}]`, tr = new RegExp(String.raw`[a-z\d]/?を|[a-z\d][.,:;!?)]?${er}`, "iu"), nr = 200, rr = {
	")": "(",
	"]": "[",
	"}": "{"
};
function ir(e) {
	let t = tr.exec(e), n = t ? t.index + t[0].replace(/[^!-~]+$/, "").length : e.length, r = e.search(/[,;|](?:https?:\/\/|www\.)/i);
	r >= 0 && (n = Math.min(n, r));
	let i = [];
	for (let t = 0; t < n; t += 1) {
		let r = e.charAt(t);
		"([{".includes(r) ? i.push({
			bracket: r,
			at: t
		}) : rr[r] && i.pop()?.bracket !== rr[r] && (n = t);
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
var ar = /(?:[\p{L}\p{M}\p{N}-]{1,63}\.){1,8}\p{L}[\p{L}\p{M}\p{N}-]{1,62}|\d{1,3}(?:\.\d{1,3}){3}/gu, or = /^[^.]+\.(?:pdf|docx?|xlsx?|pptx?|csv|txt|html?|php|json|js|png|jpe?g|gif)$/, sr = (e) => new URL(B(e) ?? "about:blank").hostname.replace(/^www\./, "");
function cr(e, t) {
	let { protocol: n, pathname: r } = new URL(t), i = n === "mailto:", a = e.normalize("NFKC").replace(/\p{Cf}/gu, "").toLowerCase(), o = r.toLowerCase();
	if (i && a.match(new RegExp(dn, "gu"))?.some((e) => e !== o)) return !0;
	let s = sr(i ? `https://${o.split("@").at(-1)}` : t);
	return !i && lr(a).some((e) => typeof e != "string" && sr(e.href) !== s) ? !0 : ((i ? a.replaceAll(o, " ") : a).replace(/(\.\p{L}{2,24})\/\S*/gu, "$1").match(ar) ?? []).some((e) => !or.test(e) && !`.${s}`.endsWith(`.${sr(`https://${e}`)}`));
}
function lr(e) {
	let t = [], n = 0;
	z.lastIndex = 0;
	for (let r = 0; r < nr; r += 1) {
		let r = z.exec(e);
		if (!r) break;
		let i = r[1] ? ir(r[1]) : r[0], a = /^www/i.test(r[1] ?? "") && (/\w/.test(e.charAt(r.index - 1)) || !/\..+\../.test(i)) ? null : B(r[1] ? i : `mailto:${i.replaceAll("%", "%25")}`);
		a && (t.push(e.slice(n, r.index), {
			text: i,
			href: a
		}), n = r.index + i.length, z.lastIndex = n);
	}
	return [...t, e.slice(n)].filter(Boolean);
}
// src/conversation/text/Text.tsx
var V = E(null), ur = 8, dr;
async function ei() {
	for (let e = 0; e < ur && !V.peek(); e += 1) {
		let t = new URL(`assets/markdown.js${e ? `?retry=${Date.now()}` : ""}`, nt).href;
		try {
			V.value = await import(t);
		} catch {
			await ae(ne(e));
		}
	}
	dr = void 0;
}
function ti() {
	return V.peek() ? Promise.resolve() : dr ??= ei();
}
function H({ href: e, dir: t, children: n }) {
	return d("a", {
		href: e,
		title: e,
		dir: t,
		target: "_blank",
		rel: "noopener noreferrer nofollow",
		children: n
	});
}
function U({ text: e }) {
	let n = c(() => lr(e), [e]);
	return d(t, { children: n.map((e, t) => typeof e == "string" ? e : d(H, {
		href: e.href,
		dir: "ltr",
		children: e.text
	}, t)) });
}
function ni(e, t = !1) {
	if (typeof e == "string") return t ? e : d(U, { text: e });
	let { tag: n, children: r, value: i } = e, a = n === "a" && !t ? B(e.href ?? "") : null;
	if (n === "hr") return d("hr", {});
	if (a && cr(W(e), a)) {
		let t = d(H, {
			href: a,
			dir: "ltr",
			children: a.replace(/^mailto:/, "")
		});
		return [
			W(e),
			" (",
			t,
			")"
		];
	}
	let o = r.map((e) => ni(e, t || a !== null));
	return a ? d(H, {
		href: a,
		children: o
	}) : n === "a" ? t || !e.href || e.href === W(e) ? o : [o, ` (${e.href})`] : ue(n, n === "code" || n === "pre" ? { dir: "ltr" } : { value: i }, o);
}
function ri({ text: e, markdown: t }) {
	let n = t ? V.value?.parse : void 0, r = c(() => n?.(e)?.map((e) => ni(e)) ?? d(U, { text: e }), [e, n]);
	return d("div", {
		class: "text",
		dir: "auto",
		children: r
	});
}
var W = (e) => typeof e == "string" ? e : e.children.map(W).join("") + ([
	"p",
	"li",
	"pre"
].includes(e.tag) ? " " : ""), ii = (e) => V.value?.parse(e)?.map(W).join("").trim() ?? e, ai = (e, t) => V.value?.toMarkup?.(e, t) ?? e;
// src/conversation/content/Choices.tsx
function oi({ content: e, given: n, pick: r }) {
	let { type: i, items: a, multiple: o, button: s } = e, c = ut(a, ({ section: e = "" }) => e), l = (e) => c.map(([t, n]) => d("div", {
		class: `picks ${i}`,
		...t ? {
			role: "group",
			"aria-label": t
		} : {},
		children: [t && d("b", {
			class: "section",
			children: t
		}), n.map(e)]
	}, t));
	return r ? o ? d("form", {
		class: "rich",
		onSubmit: (e) => {
			e.preventDefault();
			let t = new FormData(e.currentTarget).getAll("picked").map(String);
			t.length && K(() => r({ picked: t }))(e);
		},
		children: [l((e) => d("label", {
			class: "reply",
			children: [d("input", {
				type: "checkbox",
				name: "picked",
				value: e.id
			}), d(si, { item: e })]
		}, e.id)), d(I, {
			type: "submit",
			primary: !0,
			children: s || g("write.send")
		})]
	}) : d("div", {
		class: "rich",
		children: l((e) => d("button", {
			type: "button",
			class: "reply",
			onClick: K(() => r({ picked: [e.id ?? ""] })),
			children: [d(si, { item: e }), d(C, { mirror: !0 })]
		}, e.id))
	}) : d(t, { children: l((e) => d(G, {
		item: e,
		isPicked: !!n?.picked?.includes(e.id ?? "")
	}, e.id)) });
}
var si = ({ item: { title: e, text: t } }) => d("span", {
	class: "grow",
	dir: "auto",
	children: [d("b", { children: e }), t && d("span", {
		class: "soft",
		children: t
	})]
});
function G({ item: e, isPicked: t }) {
	return d("span", {
		class: `reply ${t ? "picked" : ""}`,
		dir: "auto",
		title: e.text,
		children: [t && d(k, { size: "small" }), e.title]
	});
}
var K = (e) => ({ currentTarget: t }) => {
	let n = t instanceof Element ? t.closest(".roll") : null;
	e(), n?.focus({ preventScroll: !0 });
};
// src/conversation/content/Links.tsx
function ci({ content: e, pictures: t }) {
	return d("div", {
		class: "rich",
		children: e.items.map(({ title: n, text: r, image: i, url: a, file: o }, s) => d("div", {
			class: "slide",
			children: [
				t && d(ea, { url: i ?? (e.type === "media" ? a : void 0) }),
				a ? d(di, {
					url: a,
					title: n || ui(a)
				}) : d(li, {
					title: n,
					file: o
				}),
				r && d("span", {
					class: "soft",
					dir: "auto",
					children: d(U, { text: r })
				})
			]
		}, s))
	});
}
var li = ({ title: e, file: t }) => d("span", {
	class: "row",
	"data-file": t,
	children: [d(P, {}), d("b", {
		dir: "auto",
		children: e
	})]
}), ui = (e) => {
	let t = B(e);
	return t ? new URL(t).host : e;
};
function di({ url: e, title: t }) {
	return /^https:\/\//i.test(e) ? d("a", {
		class: "reply",
		href: e,
		target: "_blank",
		rel: "noopener noreferrer nofollow",
		title: e,
		children: [
			d(le, { size: "small" }),
			d("span", {
				class: "grow",
				dir: "auto",
				children: t
			}),
			d(C, { mirror: !0 })
		]
	}) : d("span", {
		dir: "auto",
		children: t
	});
}
function ea({ url: e }) {
	return !e || !/^https:\/\//i.test(e) ? null : d("img", {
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
var ta = {
	email: "email",
	phone: "tel",
	date: "date"
}, na = {
	email: "email",
	phone: "tel"
}, ra = ({ at: e = "", minutes: t }) => t ? `${_(e)} – ${_(Date.parse(e) + t * 6e4)}` : _(e), ia = {
	quick_replies: oi,
	list: oi,
	time: function({ content: e, given: t, pick: n }) {
		return d("div", {
			class: "rich",
			children: ut(e.items, ({ at: e = "" }) => at(e)).map(([e, r]) => d("div", {
				class: "picks times",
				role: "group",
				"aria-label": e,
				children: [d("b", {
					class: "section",
					children: e
				}), r.map((e) => n ? d("button", {
					type: "button",
					class: "reply",
					title: w(e.at ?? ""),
					onClick: K(() => n({ picked: [e.id ?? ""] })),
					children: ra(e)
				}, e.id) : d(G, {
					item: { title: ra(e) },
					isPicked: !!t?.picked?.includes(e.id ?? "")
				}, e.id))]
			}, e))
		});
	},
	cards: 
	// src/conversation/content/Cards.tsx
	function({ content: e, given: t, pick: n, pictures: r }) {
		return d("ul", {
			class: "deck",
			children: e.items.map(({ title: e, text: i, image: a, actions: o = [] }, s) => d("li", {
				class: "slide",
				children: [
					r && d(ea, { url: a }),
					d("b", {
						dir: "auto",
						children: e
					}),
					i && d("span", {
						class: "soft",
						dir: "auto",
						children: d(U, { text: i })
					}),
					o.map(({ id: e = "", title: r = "", url: i }) => i ? d(di, {
						url: i,
						title: r
					}, r) : n ? d("button", {
						type: "button",
						class: "reply",
						onClick: K(() => n({ picked: [e] })),
						children: r
					}, e) : d(G, {
						item: { title: r },
						isPicked: !!t?.picked?.includes(e)
					}, e))
				]
			}, s))
		});
	},
	form: function({ content: e, given: t, pick: n }) {
		let { items: i, button: a } = e;
		return n ? d("form", {
			class: "rich slide",
			onSubmit: (e) => {
				e.preventDefault();
				let t = [...new FormData(e.currentTarget)].map(([e, t]) => [e, String(t).trim()]), r = Object.fromEntries(t.filter(([, e]) => e));
				Object.keys(r).length && K(() => n({ values: r }))(e);
			},
			children: [i.map(({ id: e = "", title: t, text: n, input: i = "text", required: a = !1, choices: o }) => d(r, {
				name: e,
				label: t,
				hint: n ?? (a ? void 0 : g("form.optional")),
				required: a,
				type: ta[i] ?? "text",
				inputMode: i === "number" ? "decimal" : void 0,
				autocomplete: na[i] ?? "on",
				choices: i === "choice" ? o?.map((e) => ({
					value: e,
					label: e
				})) : void 0,
				emptyLabel: g("form.choose")
			}, e)), d(I, {
				type: "submit",
				primary: !0,
				children: a || g("write.send")
			})]
		}) : d("dl", {
			class: "filled",
			children: i.map(({ id: e = "", title: n }) => d("div", { children: [d("dt", {
				dir: "auto",
				children: n
			}), d("dd", {
				dir: "auto",
				children: t?.values?.[e] ?? "…"
			})] }, e))
		});
	},
	link: ci,
	media: ci
};
function q({ content: e, given: t, pick: n, pictures: r = !1 }) {
	let i = ia[e.type];
	return i ? d(i, {
		content: e,
		given: t,
		pick: n,
		pictures: r
	}) : null;
}
function aa({ event: e, model: t, customer: n }) {
	let { content: r, seq: i } = e;
	if (!r) return null;
	let a = t.outbox.value.find(({ frame: e, state: t }) => e.answer?.to === i && t !== "refused"), o = t.answers.value.get(i) ?? a?.frame.answer;
	if (!n) return d(q, {
		content: r,
		given: o
	});
	let s = n === "over" || !!o || r.type === "quick_replies" && t.hasSentSince(i);
	return s && ![
		"cards",
		"link",
		"media"
	].includes(r.type) ? null : d(q, {
		content: r,
		given: o,
		pick: s ? void 0 : (e) => n(ct(r, e), {
			to: i,
			...e
		}),
		pictures: !0
	});
}
// src/conversation/files/Attach.tsx
function oa({ model: e, audience: n = "all", low: r = !1 }) {
	let { files: i } = e, a = f(null), o = !!i?.limits.value?.allowed, s = f(n);
	return s.current = n, y(() => void i?.loadLimits(), [i]), y(() => {
		let e = a.current?.closest("section");
		if (i && e && o) return ca(e, (e) => i.add(e, s.current));
	}, [i, o]), !i || !o ? null : d(t, { children: [d("input", {
		ref: a,
		type: "file",
		hidden: !0,
		multiple: !0,
		accept: i.limits.value?.types.join(","),
		onChange: ({ currentTarget: e }) => {
			i.add(e.files ?? [], n), e.value = "";
		}
	}), d(I, {
		bare: !0,
		small: r,
		class: "attach",
		iconLabel: g("file.send"),
		icon: j,
		onClick: () => a.current?.click()
	})] });
}
var sa = (e) => [...e?.files ?? []];
function ca(e, t) {
	let n = new AbortController(), r = (t, r) => e.addEventListener(t, r, { signal: n.signal }), i = (t) => e.classList.toggle("drops", t);
	return r("paste", (e) => {
		let n = sa(e.clipboardData);
		n.length && !e.clipboardData?.types.includes("text/plain") && (e.preventDefault(), t(n));
	}), r("dragover", (e) => {
		e.dataTransfer?.types.includes("Files") && (e.preventDefault(), i(!0));
	}), r("dragleave", (t) => {
		e.contains(t.relatedTarget) || i(!1);
	}), r("drop", (e) => {
		i(!1);
		let n = sa(e.dataTransfer);
		n.length && (e.preventDefault(), t(n));
	}), () => {
		i(!1), n.abort();
	};
}
// src/conversation/files/Uploads.tsx
var la = [
	410,
	413,
	415,
	422
];
function ua({ model: e }) {
	let { files: t } = e;
	return t?.uploads.value.length ? d("div", {
		class: "pending files",
		role: "group",
		"aria-label": g("file.pending"),
		children: t.uploads.value.map((t) => d(da, {
			upload: t,
			model: e
		}, t.id))
	}) : null;
}
function da({ upload: { id: t, file: r, sent: i, audience: a, error: s }, model: c }) {
	let l = o(r.name), u = () => c.files?.cancel(t);
	return d("div", {
		class: `message mine last ${s ? "refused" : "sending"} ${a === "all" ? "" : "hushed"}`,
		children: [d("div", {
			class: "what file",
			children: [
				d(P, { size: "large" }),
				d("span", {
					class: "cut grow",
					dir: "auto",
					children: r.name
				}),
				!s && d(I, {
					bare: !0,
					small: !0,
					class: "drop",
					iconLabel: g("file.cancel", { file: l }),
					icon: e,
					onClick: u
				}),
				!s && d("progress", {
					max: r.size || 1,
					value: i,
					"aria-label": g("file.progress", { file: l })
				})
			]
		}), s ? d("div", {
			class: "why",
			role: "alert",
			children: [
				d("p", { children: ce(s) }),
				!la.includes(s.status ?? 0) && d(I, {
					onClick: () => c.files?.retry(t),
					children: g("file.again")
				}),
				d(I, {
					bare: !0,
					onClick: u,
					children: g("talk.throwAway")
				})
			]
		}) : d("span", {
			class: "at",
			children: r.size > 0 && g("file.sent", {
				sent: n(i),
				all: n(r.size)
			})
		})]
	});
}
// src/conversation/Pending.tsx
function eo({ model: e, onEdit: t, explain: n = ce, describeWrite: r = () => "", actions: i, id: a }) {
	let o = e.outbox.value.filter(({ frame: e, state: t }) => e.op === "send" || t === "refused" && e.kind !== "read");
	return d("div", {
		class: "pending",
		id: a,
		role: "group",
		"aria-label": g("talk.pending"),
		children: o.map((a) => {
			let o = a.frame.text ?? r(a), s = a.state === "refused";
			return d("div", {
				class: `message mine last ${a.state}`,
				"data-id": a.frame.id,
				children: [
					d("div", {
						class: "what",
						...s ? { tabIndex: 0 } : {},
						children: d("p", {
							class: "text",
							dir: "auto",
							children: d(U, { text: a.frame.content ? L(o, a.frame.content) : o })
						})
					}),
					s ? d(to, {
						entry: a,
						reason: n(a.refusal ?? {}, a),
						model: e,
						onEdit: t
					}) : d("span", {
						class: "at state",
						children: [d(v, { size: "small" }), g("talk.sending")]
					}),
					i?.(a)
				]
			}, a.frame.id);
		})
	});
}
function to({ entry: e, reason: t, model: n, onEdit: r }) {
	return d("div", {
		class: "why",
		role: "alert",
		children: [
			d("p", { children: t }),
			e.frame.text !== void 0 && d(I, {
				class: "take-back",
				onClick: () => r(n.withdraw(e), e),
				children: g("talk.takeBack")
			}),
			d(I, {
				bare: !0,
				class: "throw-away",
				onClick: () => n.withdraw(e),
				children: g("talk.throwAway")
			})
		]
	});
}
// src/conversation/timeline/describe.ts
var no = {
	empty: "talk.endedEmpty",
	longest_wait: "talk.endedWait",
	idle: "talk.endedIdle"
};
function J(e) {
	return o(e?.nick || g("talk.someone"));
}
var ro = (e, t) => {
	let n = (e, n) => {
		let r = t.party(n);
		return t.isMine(n) || !r || r.role === "flow" ? null : g(e, { name: J(r) });
	};
	switch (e.type) {
		case "joined": return n("talk.joined", e.party.party);
		case "left": return e.reason === "closed" ? null : n("talk.left", e.party);
		case "away": return n("talk.away", e.party);
		case "back": return n("talk.back", e.party);
		case "message_deleted": return g("talk.retracted");
		case "closed": return g(no[e.why] ?? "talk.ended");
		case "notice": return e.kind === "nick" ? g("talk.renamed", { name: o(e.nick) }) : e.kind === "file" ? g("talk.file", {
			name: J(t.party(e.by)),
			file: o(e.name)
		}) : (e.kind, null);
		default: return e.type, null;
	}
};
// src/conversation/TypingIndicator.tsx
function io({ model: e }) {
	return d("div", {
		class: "writing",
		children: [...e.typists.value].map(([t, n]) => {
			let r = e.parties.value.get(t);
			return d("div", {
				class: "message theirs last",
				children: [d(x, {
					name: r?.nick ?? "",
					highlighted: r?.role !== "customer"
				}), d("div", {
					class: "what",
					children: [d("span", {
						class: "unseen",
						children: g("talk.typing", { name: J(r) })
					}), n ? d("span", {
						class: "preview",
						dir: "auto",
						children: n
					}) : d("span", {
						class: "dots",
						"aria-hidden": "true",
						children: [
							d("i", {}),
							d("i", {}),
							d("i", {})
						]
					})]
				})]
			}, t);
		})
	});
}
// src/conversation/timeline/Author.tsx
function ao({ label: e, by: t, model: n }) {
	return e ? d("p", {
		class: "author",
		children: e
	}) : d("span", {
		class: "unseen",
		children: [n.isMine(t) ? g("talk.you") : J(n.parties.value.get(t ?? 0)), ": "]
	});
}
// src/conversation/timeline/Message.tsx
function oo({ event: e, model: n, original: r, shown: i = e.text }) {
	let a = r && n.originals.value.get(e.seq), o = n.party(e.by)?.role, s = e.by === void 0 || o !== void 0 && o !== "customer";
	return d(t, { children: [d(ri, {
		text: a ? a.text : i,
		markdown: s
	}), a && d("p", {
		class: "original",
		children: r(a.until)
	})] });
}
var so = ({ at: e }) => d("time", {
	dateTime: e,
	title: w(e),
	children: _(e)
});
function co({ row: e, model: t, customer: n, whisper: r, author: i, original: a }) {
	let { event: o, mine: c, last: l } = e;
	if (r !== null) return d(uo, {
		event: o,
		to: r,
		model: t,
		original: a
	});
	let u = t.parties.value.get(o.by ?? 0), f = o.type === "message" ? o.content : void 0, p = o.type === "message" && d(aa, {
		event: o,
		model: t,
		customer: n
	}), m = !u || u.role === "bot" || u.role === "flow", h = c ? "mine" : `theirs ${!u || u.role === "flow" ? "system" : u.role}`;
	return d("div", {
		class: `message ${h} ${l ? "last" : ""}`,
		"data-seq": o.seq,
		"data-id": o.id,
		children: [
			!c && (l ? d(x, {
				name: u?.nick ?? "",
				highlighted: !m,
				...m ? { icon: s } : {}
			}) : d("span", { class: "face none" })),
			d("div", {
				class: "what",
				children: [
					d(ao, {
						label: i,
						by: o.by,
						model: t
					}),
					d(oo, {
						event: o,
						model: t,
						original: a,
						shown: f ? L(o.text, f) : o.text
					}),
					!n && p
				]
			}),
			n && p,
			d("span", {
				class: "at",
				children: [c && d(lo, {
					seq: o.seq,
					model: t
				}), d(so, { at: o.at })]
			})
		]
	});
}
function lo({ seq: e, model: n }) {
	let r = n.read.value >= e;
	return d(t, { children: [d(r ? D : k, { size: "small" }), d("span", {
		class: "mark",
		children: g(r ? "talk.read" : "talk.sent")
	})] });
}
function uo({ event: e, to: t, ...n }) {
	return d("div", {
		class: `message whisper ${e.type}`,
		"data-seq": e.seq,
		"data-id": e.id,
		children: [
			d(et, {}),
			d("div", {
				class: "what",
				children: [d("b", { children: t }), d(oo, {
					event: e,
					...n
				})]
			}),
			d("span", {
				class: "at",
				children: d(so, { at: e.at })
			})
		]
	});
}
function es({ event: e, model: t }) {
	let { url: n } = e;
	return d("p", {
		class: "event",
		"data-seq": e.seq,
		children: [
			g("talk.shared", { name: t.isMine(e.by) ? g("talk.you") : J(t.parties.value.get(e.by ?? 0)) }),
			" ",
			/^https?:\/\//i.test(n) ? d("a", {
				href: n,
				target: "_blank",
				rel: "noopener noreferrer nofollow",
				dir: "auto",
				children: n
			}) : d("span", {
				dir: "auto",
				children: n
			})
		]
	});
}
// src/conversation/files/SharedFile.tsx
var ts = [
	"image/png",
	"image/jpeg",
	"image/gif",
	"image/webp"
];
function ns({ event: e, model: t, isGone: r, whisper: i, author: a, isStaff: s, children: c }) {
	let { name: l, bytes: u, mime: f, seq: p, by: m, at: h } = e, v = t.isMine(m), y = S(!1), b = () => t.files?.link(p, !0).then(({ url: e }) => {
		y.value = !1, location.assign(`${e}?download=1`);
	}, () => y.value = !0), C = ts.includes(f) && !!t.files && !y.value;
	return d("div", {
		class: `message shared last ${i ? "whisper" : v ? "mine" : `theirs ${t.party(m)?.role ?? ""}`}`,
		"data-seq": p,
		"data-id": e.id,
		children: [
			i && d(et, {}),
			!i && !v && d(x, {
				name: t.party(m)?.nick ?? "",
				highlighted: !0
			}),
			d("div", {
				class: `what ${C && !r ? "picture" : "file"}`,
				children: [
					i ? d("b", { children: i }) : d(ao, {
						label: a,
						by: m,
						model: t
					}),
					r ? d("p", {
						class: "soft",
						children: g("file.gone", { file: o(l) })
					}) : C ? d(rs, {
						seq: p,
						name: l,
						model: t,
						onError: () => y.value = !0
					}) : d("button", {
						type: "button",
						class: "open",
						onClick: b,
						disabled: !t.files,
						children: [
							d(P, { size: "large" }),
							d("span", {
								class: "cut",
								dir: "auto",
								children: l
							}),
							d("span", {
								class: "soft",
								children: n(u)
							}),
							t.files && d(de, {}),
							t.files && d("span", {
								class: "unseen",
								children: g("file.save")
							})
						]
					}),
					c,
					y.value && !r && d("p", {
						class: "trouble",
						children: g("file.trouble")
					})
				]
			}),
			d("span", {
				class: "at",
				children: [
					v && !i && !r && d(lo, {
						seq: p,
						model: t
					}),
					d("time", {
						dateTime: h,
						title: w(h),
						children: _(h)
					}),
					!r && t.files?.through === "" && (v || s) && d(is, {
						seq: p,
						name: l,
						model: t
					})
				]
			})
		]
	});
}
function rs({ seq: e, name: t, model: n, onError: r }) {
	let i = S(""), a = S(0), s = (t) => n.files?.link(e, t).then((e) => i.value = e.url, r);
	y(() => void s(!1), [e]);
	let c = (t) => {
		if (t.button > 1) return;
		t.preventDefault();
		let i = window.open("about:blank");
		i && (i.opener = null), n.files?.link(e, !0).then((e) => i ? i.location.replace(e.url) : location.assign(`${e.url}?download=1`), () => {
			i?.close(), r();
		});
	}, l = () => n.files?.link(e).then((e) => i.value = e.url, () => {});
	return d("a", {
		href: i.value || void 0,
		target: "_blank",
		rel: "noopener noreferrer",
		onClick: c,
		onAuxClick: c,
		onPointerEnter: l,
		onFocus: l,
		"aria-label": g("file.open", { file: o(t) }),
		children: d("img", {
			src: i.value || void 0,
			alt: t,
			onLoad: () => a.value = 0,
			onError: () => {
				i.value && (a.value += 1, a.value > 1 ? r() : s(!0));
			}
		})
	});
}
function is({ seq: e, name: n, model: r }) {
	let i = S(!1), a = () => i.value = !1;
	return d(t, { children: [d(I, {
		bare: !0,
		small: !0,
		iconLabel: g("file.options", { file: o(n) }),
		icon: oe,
		"aria-expanded": i.value,
		onClick: () => i.value = !i.value
	}), i.value && d(I, {
		small: !0,
		class: "delete",
		onClick: () => r.files?.remove(e).catch(a),
		children: g("file.sure")
	})] });
}
// src/conversation/timeline/Day.tsx
var Y = E(Date.now());
setInterval(() => {
	new Date().getDate() !== new Date(Y.value).getDate() && (Y.value = Date.now());
}, 3e4);
function as({ at: e }) {
	return d("p", {
		class: "day",
		children: at(e, Y.value)
	});
}
// src/conversation/timeline/rows.ts
var X = (e) => `e${e.seq}`;
function os(e, { model: t, describe: n, unread: r }) {
	let a = [], o = new Set(e.flatMap((e) => e.type === "file_gone" ? [e.of] : [])), s;
	for (let c of e) {
		let e = ss(c, t, n, o);
		e && (s && i(s.at, c.at) === 0 || a.push({
			kind: "day",
			key: `d${c.seq}`,
			at: c.at
		}), r !== void 0 && c.seq >= r && (s?.seq ?? 0) < r && a.push({
			kind: "new",
			key: "new"
		}), cs(a.at(-1), e), a.push(e), s = c);
	}
	return a;
}
function ss(e, t, n, r) {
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
function cs(e, t) {
	if (e?.kind !== "message" || t.kind !== "message") return;
	let n = e.event.by === t.event.by && e.event.audience === t.event.audience, r = Date.parse(t.event.at) - Date.parse(e.event.at) < 6e4;
	n && r && (e.last = !1);
}
// src/conversation/timeline/Timeline.tsx
var Z = 120, ls = 80;
function us({ model: e, events: t = e.events, Row: n = ds, describe: r = ro, whisper: i, author: a, original: o, customer: s, unread: l, pinned: p = 0, id: m, children: _ }) {
	let v = f(null), b = f(!0), x = f(0), C = f(0), w = S(Z), T = !!s, E = c(() => u(() => (e.parties.value, os(T ? h(t.value) : t.value, {
		model: e,
		describe: (t) => r(t, e),
		unread: l
	}))), [
		e,
		t,
		r,
		l,
		T
	]), D = c(() => u(() => e.outbox.value.findLast(({ frame: e }) => e.op === "send")?.n), [e]).value, ee = E.value.slice(-w.value - p), O = ee.length < E.value.length, k = () => {
		let { current: e } = v;
		e && b.current && !p && (e.scrollTop = e.scrollHeight);
	}, j = () => {
		let { current: e } = v;
		e && O && (C.current = e.scrollHeight - e.scrollTop, w.value += Z);
	};
	return A(() => {
		v.current && C.current && (v.current.scrollTop = v.current.scrollHeight - C.current), C.current = 0;
	}, [w.value]), A(() => {
		D && (b.current = !0);
	}, [D]), A(k), A(() => void ti(), []), y(() => {
		let { current: e } = v;
		if (!e) return;
		let t = new ResizeObserver(k);
		t.observe(e);
		for (let n of e.children) t.observe(n);
		return () => t.disconnect();
	}, [p]), d("section", {
		class: "roll",
		ref: v,
		onScroll: () => {
			let { current: e } = v;
			if (!e) return;
			let t = e.scrollTop < x.current;
			x.current = e.scrollTop;
			let n = e.scrollHeight - e.scrollTop - e.clientHeight < ls;
			b.current = n || b.current && !t, e.scrollTop < ls ? j() : b.current && w.value > Z && (w.value = Z);
		},
		tabIndex: 0,
		role: "group",
		"aria-label": g("talk.messages"),
		children: d("div", {
			class: a ? "flow authored" : "flow",
			children: [
				O && d("button", {
					type: "button",
					class: "button bare earlier",
					onClick: j,
					children: g("talk.earlier")
				}),
				d("div", {
					class: "log",
					id: m,
					role: "log",
					"aria-label": g("talk.messages"),
					"aria-relevant": "additions",
					children: ee.map((t) => d(n, {
						row: t,
						model: e,
						whisper: i,
						author: a,
						original: o,
						customer: s
					}, t.key))
				}),
				_
			]
		})
	});
}
function ds({ row: e, model: t, whisper: n, author: r, original: i, customer: a }) {
	switch (e.kind) {
		case "day": return d(as, { at: e.at });
		case "new": return d("p", {
			class: "fresh",
			children: g("talk.new")
		});
		case "line": return d("p", {
			class: `event ${e.event.type}`,
			"data-seq": e.event.seq,
			children: e.text
		});
		case "link": return d(es, {
			event: e.event,
			model: t
		});
		case "file": return d(ns, {
			event: e.event,
			isGone: e.isGone,
			model: t,
			isStaff: !!n,
			author: r?.(e.event, t),
			whisper: n?.(e, t) ?? null
		});
		case "message": return d(co, {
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
var ec = (e, t) => {
	switch (e.type) {
		case "queued": return F("event.queued", { queue: e.queue });
		case "offered": return F("event.offered", { agent: e.agent });
		case "assigned": return F("event.assigned", { agent: e.agent });
		case "concluded": return F("event.concluded", { agent: e.agent });
		case "transferred": return F("event.transferred", { to: Object.values(e.to).join() });
		case "disposition": return F("event.disposition", { code: e.code });
		case "data": return F("event.data", { data: tc(e.set) });
		case "idle_alert": return F("event.idle");
		case "stopped": return F("event.stopped");
		default: return e.type, ro(e, t);
	}
}, tc = (e = {}) => Object.entries(e).map(([e, t]) => `${e} = ${o(String(t))}`).join(", "), nc = (e) => F("talk.original", { time: _(e) });
function rc(e, t) {
	let n = t.party(e.by), r = e.by_staff ?? e.by_integration, i = !n && r ? o(r) : J(n);
	return e.type === "note" ? n || r ? F("event.noteFrom", { name: i }) : F("event.note") : typeof e.audience == "object" ? F("event.toOne", {
		name: i,
		only: J(t.party(e.audience.only))
	}) : e.audience === "staff" ? F("event.toColleagues", { name: i }) : e.audience === "supervisors" ? F("event.toSupervisors", { name: i }) : null;
}
// src/staff/describeCenter.ts
function ic(e, t) {
	switch (e.type) {
		case "identified": return dc(e, t);
		case "consult_requested": {
			let n = sc(e, t), r = F(`event.invited.${e.mode}`, {
				from: n,
				to: oc(e.target)
			});
			return e.note ? `${r}: ${o(e.note)}` : r;
		}
		case "consult_offered":
		case "consult_offer_ended": return null;
		case "consult_accepted": return cc(e, t)?.mode === "consult" ? F("event.consultBegan", { name: m(e.agent) }) : null;
		case "consult_ended": return tl(e, t);
		case "parked": {
			let t = F(e.on_due === "close" ? "event.parkedToClose" : "event.parked", { due: w(e.due) });
			return e.workbin ? `${t} (${b(e.workbin)})` : t;
		}
		case "unparked": return e.why === "pull" ? null : F(e.why === "message" || e.why === "due" ? `event.unparked.${e.why}` : "event.unparked");
		case "tags_changed": {
			let t = [...e.added.map((e) => `+${M(e)}`), ...e.removed.map((e) => `−${M(e)}`)];
			return F(e.of === "contact" ? "event.contactTags" : "event.tags", { changes: t.join(", ") });
		}
		case "reply_deadline_missed": return F(e.kind === "next_reply" ? "event.missedNextReply" : "event.missedFirstReply");
		case "follow_up_resolved": return e.replied_in ? F("event.followedUp") : F("event.followUpDismissed", { name: sc(e, t) });
		default: return e.type, ac(e, t);
	}
}
function ac(e, t) {
	if (e.type === "assigned" && e.via) return F(e.via === "warm" ? "event.warmTransfer" : "event.taken", { name: m(e.agent) });
	if (e.type === "concluded" && (e.why === "parked" || e.why === "transferred" && lc(e, t)) || e.type === "joined" && uc(e.party, t) || e.type === "left" && uc(t.party(e.party), t)) return null;
}
var oc = (e) => o("agent" in e ? m(e.agent) : l(e.queue));
function sc({ by: e, by_staff: t, by_integration: n }, r) {
	return o(r.party(e)?.nick || (t ? m(t) : n) || F("role.system"));
}
function Q(e, t, n) {
	return e.events.peek().findLast((e) => e.type === t && n(e));
}
var cc = ({ consult: e }, t) => Q(t, "consult_requested", ({ seq: t }) => t === e), lc = ({ seq: e }, t) => Q(t, "assigned", (t) => t.seq === e + 1)?.via !== void 0, uc = (e, t) => e?.audience === "staff" && Q(t, "consult_accepted", ({ agent: t }) => t === e.agent) !== void 0;
function dc(e, t) {
	let n = Q(t, "identified", ({ seq: t }) => t < e.seq);
	return n ? n.contact_id === e.contact_id ? null : F("event.relinked") : F(e.verified ? "event.identifiedVerified" : "event.identified");
}
var el = {
	declined: "event.invitationDeclined",
	timed_out: "event.invitationTimedOut",
	unavailable: "event.invitationUnavailable"
};
function tl(e, t) {
	let n = cc(e, t);
	if (!n || e.why === "assigned" || e.why === "replaced") return null;
	let r = Q(t, "consult_accepted", ({ consult: t }) => t === e.consult);
	return r ? n.mode === "consult" ? F("event.consultEnded", { name: m(r.agent) }) : null : F(el[e.why] ?? "event.invitationCancelled", { name: oc(n.target) });
}
// src/staff/describe.ts
var nl = ({ events: e }) => e.peek().find((e) => e.type === "created")?.service ?? "";
function rl(e, t) {
	switch (e.type) {
		case "queued": return {
			...e,
			queue: l(e.queue)
		};
		case "offered":
		case "assigned":
		case "concluded": return {
			...e,
			agent: m(e.agent)
		};
		case "transferred": {
			let { to: n } = e;
			return "step" in n ? {
				...e,
				to: { step: O(n.step, nl(t)) }
			} : {
				...e,
				to: "agent" in n ? { agent: m(n.agent) } : { queue: l(n.queue) }
			};
		}
		case "disposition": return {
			...e,
			code: p(e.code)
		};
		default: return e;
	}
}
var il = ["offered", "assigned"], al = (e, t) => {
	let n = ic(e, t);
	return n === void 0 ? e.type === "data" && e.set?.["system.deferred"] ? tt(e.set) : il.includes(e.type) ? null : ec(rl(e, t), t) : n;
};
function ol({ by: e, by_staff: t, by_integration: n }, r) {
	let i = r.parties.value.get(e ?? 0), a = i?.role ?? (t ? "agent" : n ? "integration" : "flow"), s = i?.nick || (t ? m(t) : n);
	return [a !== "flow" && (a !== "customer" || ot(s)) && s && o(s), F(`role.${a}`)].filter(Boolean).join(" · ");
}
// src/staff/parts/Choose.tsx
var sl = 50;
function $(e, t) {
	let n = N(t).split(/\s+/), r = e.filter(({ label: e, hint: t = "", value: r }) => {
		let i = N(`${e} ${t} ${r}`);
		return n.every((e) => i.includes(e));
	}), [i = ""] = n, a = N(t), o = ({ label: e }) => N(e) === a ? 0 : 1, s = ({ label: e }) => +!N(e).startsWith(i);
	return r.sort((e, t) => o(e) - o(t) || (e.group === t.group ? s(e) - s(t) : 0));
}
var cl = (e, t) => e.find(({ value: e }) => e === t) ?? e.find(({ value: e, label: n }) => [e, n].some((e) => N(e) === N(t)));
function ll({ name: e, label: t, choices: n, text: r, onText: i, hint: a, trouble: o }) {
	let s = ee(), c = f(null), l = f(null), u = S(!1), p = S(0), m = S(!1), h = !m.value && cl(n, r) !== void 0, g = $(n, h ? "" : r).slice(0, sl), _ = (e) => {
		u.value = e && n.length > 0, p.value = Math.max(0, h ? g.findIndex(({ label: e }) => e === r) : 0);
	}, v = (e) => e === r ? g[p.value] : $(n, e)[0], y = (e) => {
		e && i(e.label), m.value = !1, u.value = !1;
	};
	return A(() => {
		c.current && c.current.value !== r && (c.current.value = r);
	}, [r]), A(() => {
		let { current: e } = l, { current: t } = c;
		if (!e || !t || (e.togglePopover(u.value), !u.value)) return;
		let n = t.getBoundingClientRect(), r = n.bottom + e.offsetHeight + 8 < innerHeight;
		Object.assign(e.style, {
			left: `${n.left}px`,
			width: `${n.width}px`,
			top: `${r ? n.bottom + 4 : Math.max(8, n.top - e.offsetHeight - 4)}px`
		}), e.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" });
	}), d("div", {
		class: "labelled choose",
		children: [
			d("label", {
				class: "label",
				for: s,
				children: t
			}),
			d("input", {
				ref: c,
				id: s,
				name: e,
				class: "field",
				role: "combobox",
				autocomplete: "off",
				dir: "auto",
				placeholder: a,
				"aria-expanded": u.value,
				"aria-controls": `${s}-list`,
				"aria-autocomplete": "list",
				"aria-activedescendant": u.value && g[p.value] ? `${s}-${p.value}` : void 0,
				"aria-invalid": o ? !0 : void 0,
				"aria-describedby": o ? `${s}-trouble` : void 0,
				onInput: ({ currentTarget: e }) => {
					m.value = !0, i(e.value), _(!0), p.value = 0;
				},
				onClick: () => {
					m.value = !1, _(!0);
				},
				onBlur: () => _(!1),
				onKeyDown: (e) => {
					let t = {
						ArrowDown: 1,
						ArrowUp: -1
					}[e.key];
					if (t) u.value ? p.value = (p.value + t + g.length) % Math.max(1, g.length) : _(!0);
					else if (e.key === "Enter" && u.value && v(e.currentTarget.value)) y(v(e.currentTarget.value));
					else if (e.key === "Escape" && u.value) u.value = !1;
					else return;
					e.preventDefault(), e.stopPropagation();
				}
			}),
			d("div", {
				id: `${s}-list`,
				ref: l,
				popover: "manual",
				role: "listbox",
				"aria-label": t,
				class: "menu choices",
				children: [g.map((e, t) => d("div", {
					id: `${s}-${t}`,
					role: "option",
					tabIndex: -1,
					"aria-selected": t === p.value,
					"data-value": e.value,
					onPointerDown: (e) => e.preventDefault(),
					onClick: () => y(e),
					children: [d("span", {
						class: "cut",
						dir: "auto",
						children: e.label
					}), d("span", {
						class: "soft small-text cut",
						children: e.hint ?? e.group
					})]
				}, e.value + e.group)), g.length === 0 && d("div", {
					tabIndex: -1,
					class: "soft",
					role: "option",
					"aria-selected": "false",
					"aria-disabled": "true",
					children: F("choose.none")
				})]
			}),
			o && d("p", {
				class: "trouble",
				id: `${s}-trouble`,
				role: "alert",
				children: o
			})
		]
	});
}
// src/staff/parts/Tags.tsx
var ul = 12;
function dl({ label: t, addLabel: n, tags: r, available: i, onChange: o, id: s }) {
	let c = S(""), l = i.filter((e) => !r.includes(e)).map((e) => ({
		value: e,
		label: M(e)
	})), u = o && l.length > 0;
	if (r.length === 0 && !u) return null;
	let f = $(l, c.value).slice(0, ul), p = (e, t) => {
		e && (t.closest("[popover]")?.hidePopover(), c.value = "", o?.({ add: [e] }));
	};
	return d("div", {
		class: "tags",
		role: "group",
		"aria-label": t,
		children: [r.map((t) => d("span", {
			class: "chip",
			children: [M(t), o && d("button", {
				type: "button",
				"aria-label": F("tags.remove", { tag: M(t) }),
				onClick: () => o({ remove: [t] }),
				children: d(e, { size: "small" })
			})]
		}, t)), u && d(re, {
			...s ? { id: s } : {},
			label: n,
			icon: a,
			worded: !0,
			children: [
				d("input", {
					class: "field",
					"aria-label": F("tags.find"),
					placeholder: F("tags.find"),
					value: c.value,
					onInput: ({ currentTarget: e }) => c.value = e.value,
					onKeyDown: (e) => {
						e.key !== "Enter" || e.isComposing || (e.preventDefault(), p($(l, e.currentTarget.value)[0]?.value, e.currentTarget));
					}
				}),
				f.map(({ value: e, label: t }) => d(I, {
					bare: !0,
					small: !0,
					onClick: ({ currentTarget: t }) => p(e, t),
					children: t
				}, e)),
				f.length === 0 && d("p", {
					class: "soft",
					children: F("choose.none")
				})
			]
		})]
	});
}
// src/staff/record.ts
async function eu(e, t = "") {
	let { events: n } = await te("GET /v1/records/{session}/transcript", {
		path: { session: e },
		query: { through: t },
		timeoutMs: 6e4
	}), r = new ie({
		session: e,
		store: new it("sessionStorage", "holdfast.past."),
		isMe: (e) => e.agent === rt.peek()?.agent,
		token: () => rt.peek()?.token ?? "",
		through: t,
		transmit: () => {},
		reconnect: () => {}
	});
	for (let e of n) r.receive({ event: e });
	return r;
}
export { ti as C, dt as D, an as E, L as O, ai as S, cn as T, ua as _, cl as a, U as b, oc as c, us as d, ds as f, eo as g, J as h, $ as i, lt as k, nc as l, io as m, dl as n, ol as o, ns as p, ll as r, al as s, eu as t, rc as u, oa as v, ii as w, ri as x, q as y };
