import { At as e, B as t, Cn as n, F as r, Fn as i, G as a, Gn as o, Gt as s, Hn as c, In as l, J as u, K as d, Kn as f, Ln as p, N as m, On as h, P as g, Rn as _, Rt as v, Sn as y, Tn as b, Tt as x, Un as S, Ut as C, Vn as w, W as T, Wt as E, Xt as D, Yn as O, Z as k, _n as A, d as j, en as ee, f as te, gt as ne, hn as re, in as M, it as ie, jn as N, jt as P, ln as ae, m as oe, nt as F, on as se, pn as I, q as ce, qt as le, sn as ue, tt as de, v as et, wn as L, xt as tt, yn as R, zt as nt } from "./shared.js";
// src/conversation/content/answers.ts
function rt({ type: e, items: t }) {
	return (e === "cards" ? t.flatMap(({ actions: e = [] }) => e.filter(({ url: e }) => !e)) : t).map(({ id: e = "", title: t = "" }) => ({
		id: e,
		title: t
	}));
}
function it(e, { picked: t = [], values: n = {} }) {
	let r = rt(e).filter(({ id: e }) => t.includes(e)), i = e.items.filter(({ id: e }) => e && n[e]);
	return [...r.length ? [r.map(({ title: e }) => e).join(", ")] : [], ...i.map(({ id: e = "", title: t = "" }) => `${t}: ${n[e]}`)].join("\n");
}
var at = (e) => e.map((e, t) => `${t + 1} ${e}`).join("\n");
function z(e, { items: t }) {
	let n = new Set(t.map(({ title: e }) => e?.trim().toLowerCase()).filter(Boolean)), r = e.split("\n"), i = (e) => {
		let t = e.trim().toLowerCase();
		return !t || n.has(t) || n.has(t.replace(/^(\d+|[-*•])[.):]?\s*/, ""));
	}, a = r.findLastIndex((e) => !i(e));
	return a < 0 ? e : r.slice(0, a + 1).join("\n");
}
function ot(e, t) {
	let n = [];
	for (let r of e) {
		let e = t(r), i = n.at(-1);
		i?.[0] === e ? i[1].push(r) : n.push([e, [r]]);
	}
	return n;
}
// src/conversation/composer/keys.ts
function st(e) {
	return e.key === "Enter" && !e.shiftKey && !e.isComposing && e.keyCode !== 229;
}
// src/conversation/composer/typing.ts
var ct = 1e3, lt = 5e3, ut = class {
	constructor(e) {
		M(this, "notify", void 0), M(this, "sentAt", -1e3), M(this, "isOn", !1), M(this, "idleTimer", void 0), M(this, "sendTimer", void 0), this.notify = e;
	}
	typed(e) {
		if (!e) return this.stop();
		clearTimeout(this.idleTimer), clearTimeout(this.sendTimer), this.idleTimer = setTimeout(() => this.stop(), lt), this.sendTimer = setTimeout(() => this.send(e), Math.max(0, this.sentAt + ct - performance.now()));
	}
	stop() {
		clearTimeout(this.idleTimer), clearTimeout(this.sendTimer), this.isOn && (this.isOn = !1, this.sentAt = -1e3, this.notify(!1, ""));
	}
	send(e) {
		this.isOn = !0, this.sentAt = performance.now(), this.notify(!0, e);
	}
}, dt = typeof CSS < "u" && CSS.supports?.("field-sizing", "content");
function en(t) {
	let { draft: n, onSend: r, onTyping: i, onKey: a, before: s, after: l, focus: u } = t, d = w(null), f = w(i);
	f.current = i;
	let p = _(() => new ut((e, t) => f.current?.(e, t)), []), m = n.value;
	c(() => {
		let { current: e } = d;
		e && (e.value !== m && (e.value = m), dt || (e.style.height = "auto", e.style.height = `${e.scrollHeight}px`));
	}, [m]), o(() => (u && !document.activeElement?.closest("[popover]") && d.current?.focus(), () => p.stop()), []);
	let h = () => {
		let e = d.current?.value.trimEnd() ?? "";
		e.trim() && (n.value = "", p.stop(), r(e), d.current?.focus());
	};
	return e("form", {
		id: t.formId,
		class: `composer ${t.class ?? ""}`,
		onSubmit: (e) => {
			e.preventDefault(), h();
		},
		children: [
			s,
			e("textarea", {
				ref: d,
				id: t.id,
				name: t.name ?? "text",
				rows: 1,
				disabled: t.disabled,
				dir: "auto",
				"aria-label": t.label ?? b("write.label"),
				placeholder: t.hint ?? b("write.hint"),
				enterkeyhint: "send",
				...t.list ? {
					"aria-autocomplete": "list",
					"aria-controls": t.list.id,
					"aria-activedescendant": t.list.row
				} : {},
				onInput: ({ currentTarget: e }) => {
					n.value = e.value, p.typed(e.value);
				},
				onKeyDown: (e) => {
					!a?.(e) && st(e) && (e.preventDefault(), h());
				}
			}),
			l ?? e(g, {
				type: "submit",
				primary: !0,
				iconLabel: b("write.send"),
				icon: x,
				class: "send"
			})
		]
	});
}
// src/conversation/composer/draft.ts
var tn = new Map(), nn = new ee("sessionStorage", "holdfast.tab.");
function rn(e, t) {
	let n = e.prefix + t, r = tn.get(n);
	if (r) return r;
	let i = p(nn.get(n) ?? e.get(t) ?? "");
	return l(() => {
		nn.set(n, i.value), i.value ? e.set(t, i.value) : e.remove(t);
	}), tn.set(n, i), i;
}
// src/conversation/text/links.ts
var an = String.raw`(?:https?://|www\.)[\p{L}\p{M}\p{N}!#-;=?-_{-~]+`, B = String.raw`\p{sc=Latin}\d`, on = `[${B}-]{1,63}`, sn = String.raw`[${B}][${B}._%+'-]{0,63}@(?:${on}\.){1,8}\p{sc=Latin}{2,24}`, V = RegExp(`(${an})|${sn}`, "giu"), cn = String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}]`, ln = new RegExp(String.raw`[a-z\d]/?を|[a-z\d][.,:;!?)]?${cn}`, "iu"), un = 200, dn = {
	")": "(",
	"]": "[",
	"}": "{"
};
function er(e) {
	let t = ln.exec(e), n = t ? t.index + t[0].replace(/[^!-~]+$/, "").length : e.length, r = e.search(/[,;|](?:https?:\/\/|www\.)/i);
	r >= 0 && (n = Math.min(n, r));
	let i = [];
	for (let t = 0; t < n; t += 1) {
		let r = e.charAt(t);
		"([{".includes(r) ? i.push({
			bracket: r,
			at: t
		}) : dn[r] && i.pop()?.bracket !== dn[r] && (n = t);
	}
	for (n = Math.min(n, i[0]?.at ?? n); n > 0 && ".,:;!?'*".includes(e.charAt(n - 1));) --n;
	return e.slice(0, n);
}
function H(e) {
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
var tr = /(?:[\p{L}\p{M}\p{N}-]{1,63}\.){1,8}\p{L}[\p{L}\p{M}\p{N}-]{1,62}|\d{1,3}(?:\.\d{1,3}){3}/gu, nr = /^[^.]+\.(?:pdf|docx?|xlsx?|pptx?|csv|txt|html?|php|json|js|png|jpe?g|gif)$/, U = (e) => new URL(H(e) ?? "about:blank").hostname.replace(/^www\./, "");
function rr(e, t) {
	let { protocol: n, pathname: r } = new URL(t), i = n === "mailto:", a = e.normalize("NFKC").replace(/\p{Cf}/gu, "").toLowerCase(), o = r.toLowerCase();
	if (i && a.match(new RegExp(sn, "gu"))?.some((e) => e !== o)) return !0;
	let s = U(i ? `https://${o.split("@").at(-1)}` : t);
	return !i && ir(a).some((e) => typeof e != "string" && U(e.href) !== s) ? !0 : ((i ? a.replaceAll(o, " ") : a).replace(/(\.\p{L}{2,24})\/\S*/gu, "$1").match(tr) ?? []).some((e) => !nr.test(e) && !`.${s}`.endsWith(`.${U(`https://${e}`)}`));
}
function ir(e) {
	let t = [], n = 0;
	V.lastIndex = 0;
	for (let r = 0; r < un; r += 1) {
		let r = V.exec(e);
		if (!r) break;
		let i = r[1] ? er(r[1]) : r[0], a = /^www/i.test(r[1] ?? "") && (/\w/.test(e.charAt(r.index - 1)) || !/\..+\../.test(i)) ? null : H(r[1] ? i : `mailto:${i.replaceAll("%", "%25")}`);
		a && (t.push(e.slice(n, r.index), {
			text: i,
			href: a
		}), n = r.index + i.length, V.lastIndex = n);
	}
	return [...t, e.slice(n)].filter(Boolean);
}
// src/conversation/text/Text.tsx
var W = p(null), ar = 8, or;
async function sr() {
	for (let e = 0; e < ar && !W.peek(); e += 1) {
		let t = new URL(`assets/markdown.js${e ? `?retry=${Date.now()}` : ""}`, ue).href;
		try {
			W.value = await import(t);
		} catch {
			await ae(se(e));
		}
	}
	or = void 0;
}
function G({ href: t, dir: n, children: r }) {
	return e("a", {
		href: t,
		title: t,
		dir: n,
		target: "_blank",
		rel: "noopener noreferrer nofollow",
		children: r
	});
}
function K({ text: t }) {
	let n = _(() => ir(t), [t]);
	return e(f, { children: n.map((t, n) => typeof t == "string" ? t : e(G, {
		href: t.href,
		dir: "ltr",
		children: t.text
	}, n)) });
}
function cr(t, n = !1) {
	if (typeof t == "string") return n ? t : e(K, { text: t });
	let { tag: r, children: i, value: a } = t, o = r === "a" && !n ? H(t.href ?? "") : null;
	if (r === "hr") return e("hr", {});
	if (o && rr(q(t), o)) {
		let n = e(G, {
			href: o,
			dir: "ltr",
			children: o.replace(/^mailto:/, "")
		});
		return [
			q(t),
			" (",
			n,
			")"
		];
	}
	let s = i.map((e) => cr(e, n || o !== null));
	return o ? e(G, {
		href: o,
		children: s
	}) : r === "a" ? n || !t.href || t.href === q(t) ? s : [s, ` (${t.href})`] : O(r, r === "code" || r === "pre" ? { dir: "ltr" } : { value: a }, s);
}
function lr({ text: t, markdown: n }) {
	let r = n ? W.value?.parse : void 0, i = _(() => r?.(t)?.map((e) => cr(e)) ?? e(K, { text: t }), [t, r]);
	return e("div", {
		class: "text",
		dir: "auto",
		children: i
	});
}
var q = (e) => typeof e == "string" ? e : e.children.map(q).join("") + ([
	"p",
	"li",
	"pre"
].includes(e.tag) ? " " : ""), ur = (e) => W.value?.parse(e)?.map(q).join("").trim() ?? e;
// src/conversation/content/Choices.tsx
function dr({ content: t, given: n, pick: r }) {
	let { type: i, items: a, multiple: o, button: s } = t, c = ot(a, ({ section: e = "" }) => e), l = (t) => c.map(([n, r]) => e("div", {
		class: `picks ${i}`,
		...n ? {
			role: "group",
			"aria-label": n
		} : {},
		children: [n && e("b", {
			class: "section",
			children: n
		}), r.map(t)]
	}, n));
	return r ? o ? e("form", {
		class: "rich",
		onSubmit: (e) => {
			e.preventDefault();
			let t = new FormData(e.currentTarget).getAll("picked").map(String);
			t.length && J(() => r({ picked: t }))(e);
		},
		children: [l((t) => e("label", {
			class: "reply",
			children: [e("input", {
				type: "checkbox",
				name: "picked",
				value: t.id
			}), e(ei, { item: t })]
		}, t.id)), e(g, {
			type: "submit",
			primary: !0,
			children: s || b("write.send")
		})]
	}) : e("div", {
		class: "rich",
		children: l((t) => e("button", {
			type: "button",
			class: "reply",
			onClick: J(() => r({ picked: [t.id ?? ""] })),
			children: [e(ei, { item: t }), e(ne, { mirror: !0 })]
		}, t.id))
	}) : e(f, { children: l((t) => e(ti, {
		item: t,
		isPicked: !!n?.picked?.includes(t.id ?? "")
	}, t.id)) });
}
var ei = ({ item: { title: t, text: n } }) => e("span", {
	class: "grow",
	dir: "auto",
	children: [e("b", { children: t }), n && e("span", {
		class: "soft",
		children: n
	})]
});
function ti({ item: t, isPicked: n }) {
	return e("span", {
		class: `reply ${n ? "picked" : ""}`,
		dir: "auto",
		title: t.text,
		children: [n && e(T, { size: "small" }), t.title]
	});
}
var J = (e) => ({ currentTarget: t }) => {
	let n = t instanceof Element ? t.closest(".roll") : null;
	e(), n?.focus({ preventScroll: !0 });
};
// src/conversation/content/Links.tsx
function ni({ content: t, pictures: n }) {
	return e("div", {
		class: "rich",
		children: t.items.map(({ title: r, text: i, image: a, url: o, file: s }, c) => e("div", {
			class: "slide",
			children: [
				n && e(oi, { url: a ?? (t.type === "media" ? o : void 0) }),
				o ? e(ai, {
					url: o,
					title: r || ii(o)
				}) : e(ri, {
					title: r,
					file: s
				}),
				i && e("span", {
					class: "soft",
					dir: "auto",
					children: e(K, { text: i })
				})
			]
		}, c))
	});
}
var ri = ({ title: t, file: n }) => e("span", {
	class: "row",
	"data-file": n,
	children: [e(F, {}), e("b", {
		dir: "auto",
		children: t
	})]
}), ii = (e) => {
	let t = H(e);
	return t ? new URL(t).host : e;
};
function ai({ url: t, title: n }) {
	return /^https:\/\//i.test(t) ? e("a", {
		class: "reply",
		href: t,
		target: "_blank",
		rel: "noopener noreferrer nofollow",
		title: t,
		children: [
			e(ie, { size: "small" }),
			e("span", {
				class: "grow",
				dir: "auto",
				children: n
			}),
			e(ne, { mirror: !0 })
		]
	}) : e("span", {
		dir: "auto",
		children: n
	});
}
function oi({ url: t }) {
	return !t || !/^https:\/\//i.test(t) ? null : e("img", {
		src: t,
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
}, li = ({ at: e = "", minutes: t }) => t ? `${y(e)} – ${y(Date.parse(e) + t * 6e4)}` : y(e), ui = {
	quick_replies: dr,
	list: dr,
	time: function({ content: t, given: n, pick: r }) {
		return e("div", {
			class: "rich",
			children: ot(t.items, ({ at: e = "" }) => re(e)).map(([t, i]) => e("div", {
				class: "picks times",
				role: "group",
				"aria-label": t,
				children: [e("b", {
					class: "section",
					children: t
				}), i.map((t) => r ? e("button", {
					type: "button",
					class: "reply",
					title: R(t.at ?? ""),
					onClick: J(() => r({ picked: [t.id ?? ""] })),
					children: li(t)
				}, t.id) : e(ti, {
					item: { title: li(t) },
					isPicked: !!n?.picked?.includes(t.id ?? "")
				}, t.id))]
			}, t))
		});
	},
	cards: 
	// src/conversation/content/Cards.tsx
	function({ content: t, given: n, pick: r, pictures: i }) {
		return e("ul", {
			class: "deck",
			children: t.items.map(({ title: t, text: a, image: o, actions: s = [] }, c) => e("li", {
				class: "slide",
				children: [
					i && e(oi, { url: o }),
					e("b", {
						dir: "auto",
						children: t
					}),
					a && e("span", {
						class: "soft",
						dir: "auto",
						children: e(K, { text: a })
					}),
					s.map(({ id: t = "", title: i = "", url: a }) => a ? e(ai, {
						url: a,
						title: i
					}, i) : r ? e("button", {
						type: "button",
						class: "reply",
						onClick: J(() => r({ picked: [t] })),
						children: i
					}, t) : e(ti, {
						item: { title: i },
						isPicked: !!n?.picked?.includes(t)
					}, t))
				]
			}, c))
		});
	},
	form: function({ content: t, given: n, pick: i }) {
		let { items: a, button: o } = t;
		return i ? e("form", {
			class: "rich slide",
			onSubmit: (e) => {
				e.preventDefault();
				let t = [...new FormData(e.currentTarget)].map(([e, t]) => [e, String(t).trim()]), n = Object.fromEntries(t.filter(([, e]) => e));
				Object.keys(n).length && J(() => i({ values: n }))(e);
			},
			children: [a.map(({ id: t = "", title: n, text: i, input: a = "text", required: o = !1, choices: s }) => e(r, {
				name: t,
				label: n,
				hint: i ?? (o ? void 0 : b("form.optional")),
				required: o,
				type: si[a] ?? "text",
				inputMode: a === "number" ? "decimal" : void 0,
				autocomplete: ci[a] ?? "on",
				choices: a === "choice" ? s?.map((e) => ({
					value: e,
					label: e
				})) : void 0,
				emptyLabel: b("form.choose")
			}, t)), e(g, {
				type: "submit",
				primary: !0,
				children: o || b("write.send")
			})]
		}) : e("dl", {
			class: "filled",
			children: a.map(({ id: t = "", title: r }) => e("div", { children: [e("dt", {
				dir: "auto",
				children: r
			}), e("dd", {
				dir: "auto",
				children: n?.values?.[t] ?? "…"
			})] }, t))
		});
	},
	link: ni,
	media: ni
};
function di({ content: t, given: n, pick: r, pictures: i = !1 }) {
	let a = ui[t.type];
	return a ? e(a, {
		content: t,
		given: n,
		pick: r,
		pictures: i
	}) : null;
}
function ea({ event: t, model: n, customer: r }) {
	let { content: i, seq: a } = t;
	if (!i) return null;
	let o = n.outbox.value.find(({ frame: e, state: t }) => e.answer?.to === a && t !== "refused"), s = n.answers.value.get(a) ?? o?.frame.answer;
	if (!r) return e(di, {
		content: i,
		given: s
	});
	let c = r === "over" || !!s || i.type === "quick_replies" && n.hasSentSince(a);
	return c && ![
		"cards",
		"link",
		"media"
	].includes(i.type) ? null : e(di, {
		content: i,
		given: s,
		pick: c ? void 0 : (e) => r(it(i, e), {
			to: a,
			...e
		}),
		pictures: !0
	});
}
// src/conversation/files/Attach.tsx
function ta({ model: t, audience: n = "all", low: r = !1 }) {
	let { files: i } = t, a = w(null), s = !!i?.limits.value?.allowed, c = w(n);
	return c.current = n, o(() => void i?.loadLimits(), [i]), o(() => {
		let e = a.current?.closest("section");
		if (i && e && s) return ra(e, (e) => i.add(e, c.current));
	}, [i, s]), !i || !s ? null : e(f, { children: [e("input", {
		ref: a,
		type: "file",
		hidden: !0,
		multiple: !0,
		accept: i.limits.value?.types.join(","),
		onChange: ({ currentTarget: e }) => {
			i.add(e.files ?? [], n), e.value = "";
		}
	}), e(g, {
		bare: !0,
		small: r,
		class: "attach",
		iconLabel: b("file.send"),
		icon: d,
		onClick: () => a.current?.click()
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
function aa({ model: t }) {
	let { files: n } = t;
	return n?.uploads.value.length ? e("div", {
		class: "pending files",
		role: "group",
		"aria-label": b("file.pending"),
		children: n.uploads.value.map((n) => e(oa, {
			upload: n,
			model: t
		}, n.id))
	}) : null;
}
function oa({ upload: { id: t, file: r, sent: i, audience: a, error: o }, model: s }) {
	let c = h(r.name), l = () => s.files?.cancel(t);
	return e("div", {
		class: `message mine last ${o ? "refused" : "sending"} ${a === "all" ? "" : "hushed"}`,
		children: [e("div", {
			class: "what file",
			children: [
				e(F, { size: "large" }),
				e("span", {
					class: "cut grow",
					dir: "auto",
					children: r.name
				}),
				!o && e(g, {
					bare: !0,
					small: !0,
					class: "drop",
					iconLabel: b("file.cancel", { file: c }),
					icon: u,
					onClick: l
				}),
				!o && e("progress", {
					max: r.size || 1,
					value: i,
					"aria-label": b("file.progress", { file: c })
				})
			]
		}), o ? e("div", {
			class: "why",
			role: "alert",
			children: [
				e("p", { children: n(o) }),
				!ia.includes(o.status ?? 0) && e(g, {
					onClick: () => s.files?.retry(t),
					children: b("file.again")
				}),
				e(g, {
					bare: !0,
					onClick: l,
					children: b("talk.throwAway")
				})
			]
		}) : e("span", {
			class: "at",
			children: r.size > 0 && b("file.sent", {
				sent: L(i),
				all: L(r.size)
			})
		})]
	});
}
// src/conversation/Pending.tsx
function sa({ model: t, onEdit: r, explain: i = n, describeWrite: a = () => "", actions: o, id: s }) {
	let c = t.outbox.value.filter(({ frame: e, state: t }) => e.op === "send" || t === "refused" && e.kind !== "read");
	return e("div", {
		class: "pending",
		id: s,
		role: "group",
		"aria-label": b("talk.pending"),
		children: c.map((n) => {
			let s = n.frame.text ?? a(n), c = n.state === "refused";
			return e("div", {
				class: `message mine last ${n.state}`,
				"data-id": n.frame.id,
				children: [
					e("div", {
						class: "what",
						...c ? { tabIndex: 0 } : {},
						children: e("p", {
							class: "text",
							dir: "auto",
							children: e(K, { text: n.frame.content ? z(s, n.frame.content) : s })
						})
					}),
					c ? e(ca, {
						entry: n,
						reason: i(n.refusal ?? {}, n),
						model: t,
						onEdit: r
					}) : e("span", {
						class: "at state",
						children: [e(ce, { size: "small" }), b("talk.sending")]
					}),
					o?.(n)
				]
			}, n.frame.id);
		})
	});
}
function ca({ entry: t, reason: n, model: r, onEdit: i }) {
	return e("div", {
		class: "why",
		role: "alert",
		children: [
			e("p", { children: n }),
			t.frame.text !== void 0 && e(g, {
				class: "take-back",
				onClick: () => i(r.withdraw(t), t),
				children: b("talk.takeBack")
			}),
			e(g, {
				bare: !0,
				class: "throw-away",
				onClick: () => r.withdraw(t),
				children: b("talk.throwAway")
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
function Y(e) {
	return h(e?.nick || b("talk.someone"));
}
var ua = (e, t) => {
	let n = (e, n) => {
		let r = t.party(n);
		return t.isMine(n) || !r || r.role === "flow" ? null : b(e, { name: Y(r) });
	};
	switch (e.type) {
		case "joined": return n("talk.joined", e.party.party);
		case "left": return e.reason === "closed" ? null : n("talk.left", e.party);
		case "away": return n("talk.away", e.party);
		case "back": return n("talk.back", e.party);
		case "message_deleted": return b("talk.retracted");
		case "closed": return b(la[e.why] ?? "talk.ended");
		case "notice": return e.kind === "nick" ? b("talk.renamed", { name: h(e.nick) }) : e.kind === "file" ? b("talk.file", {
			name: Y(t.party(e.by)),
			file: h(e.name)
		}) : (e.kind, null);
		default: return e.type, null;
	}
};
// src/conversation/TypingIndicator.tsx
function da({ model: t }) {
	return e("div", {
		class: "writing",
		children: [...t.typists.value].map(([n, r]) => {
			let i = t.parties.value.get(n);
			return e("div", {
				class: "message theirs last",
				children: [e(m, {
					name: i?.nick ?? "",
					highlighted: i?.role !== "customer"
				}), e("div", {
					class: "what",
					children: [e("span", {
						class: "unseen",
						children: b("talk.typing", { name: Y(i) })
					}), r ? e("span", {
						class: "preview",
						dir: "auto",
						children: r
					}) : e("span", {
						class: "dots",
						"aria-hidden": "true",
						children: [
							e("i", {}),
							e("i", {}),
							e("i", {})
						]
					})]
				})]
			}, n);
		})
	});
}
// src/conversation/timeline/Author.tsx
function eo({ label: t, by: n, model: r }) {
	return t ? e("p", {
		class: "author",
		children: t
	}) : e("span", {
		class: "unseen",
		children: [r.isMine(n) ? b("talk.you") : Y(r.parties.value.get(n ?? 0)), ": "]
	});
}
// src/conversation/files/SharedFile.tsx
var to = [
	"image/png",
	"image/jpeg",
	"image/gif",
	"image/webp"
];
function no({ event: t, model: n, isGone: r, whisper: i, author: a, isStaff: o, children: s }) {
	let { name: c, bytes: l, mime: u, seq: d, by: f, at: p } = t, g = n.isMine(f), _ = N(!1), v = () => n.files?.link(d, !0).then(({ url: e }) => {
		_.value = !1, location.assign(`${e}?download=1`);
	}, () => _.value = !0), x = to.includes(u) && !!n.files && !_.value;
	return e("div", {
		class: `message shared last ${i ? "whisper" : g ? "mine" : `theirs ${n.party(f)?.role ?? ""}`}`,
		"data-seq": d,
		"data-id": t.id,
		children: [
			i && e(de, {}),
			!i && !g && e(m, {
				name: n.party(f)?.nick ?? "",
				highlighted: !0
			}),
			e("div", {
				class: `what ${x && !r ? "picture" : "file"}`,
				children: [
					i ? e("b", { children: i }) : e(eo, {
						label: a,
						by: f,
						model: n
					}),
					r ? e("p", {
						class: "soft",
						children: b("file.gone", { file: h(c) })
					}) : x ? e(ro, {
						seq: d,
						name: c,
						model: n,
						onError: () => _.value = !0
					}) : e("button", {
						type: "button",
						class: "open",
						onClick: v,
						disabled: !n.files,
						children: [
							e(F, { size: "large" }),
							e("span", {
								class: "cut",
								dir: "auto",
								children: c
							}),
							e("span", {
								class: "soft",
								children: L(l)
							}),
							n.files && e(k, {}),
							n.files && e("span", {
								class: "unseen",
								children: b("file.save")
							})
						]
					}),
					s,
					_.value && !r && e("p", {
						class: "trouble",
						children: b("file.trouble")
					})
				]
			}),
			e("span", {
				class: "at",
				children: [!r && n.files?.through === "" && (g || o) && e(io, {
					seq: d,
					name: c,
					model: n
				}), e("time", {
					dateTime: p,
					title: R(p),
					children: y(p)
				})]
			})
		]
	});
}
function ro({ seq: t, name: n, model: r, onError: i }) {
	let a = N(""), s = N(0), c = (e) => r.files?.link(t, e).then((e) => a.value = e.url, i);
	o(() => void c(!1), [t]);
	let l = (e) => {
		if (e.button > 1) return;
		e.preventDefault();
		let n = window.open("about:blank");
		n && (n.opener = null), r.files?.link(t, !0).then((e) => n ? n.location.replace(e.url) : location.assign(`${e.url}?download=1`), () => {
			n?.close(), i();
		});
	}, u = () => r.files?.link(t).then((e) => a.value = e.url, () => {});
	return e("a", {
		href: a.value || void 0,
		target: "_blank",
		rel: "noopener noreferrer",
		onClick: l,
		onAuxClick: l,
		onPointerEnter: u,
		onFocus: u,
		"aria-label": b("file.open", { file: h(n) }),
		children: e("img", {
			src: a.value || void 0,
			alt: n,
			onLoad: () => s.value = 0,
			onError: () => {
				a.value && (s.value += 1, s.value > 1 ? i() : c(!0));
			}
		})
	});
}
function io({ seq: t, name: n, model: r }) {
	let i = N(!1), a = () => {
		i.value && r.files?.remove(t).catch(() => i.value = !1), i.value = !0;
	};
	return i.value ? e(g, {
		small: !0,
		class: "remove",
		onClick: a,
		onBlur: () => i.value = !1,
		children: b("file.sure")
	}) : e(g, {
		bare: !0,
		small: !0,
		class: "remove",
		iconLabel: b("file.remove", { file: h(n) }),
		icon: u,
		onClick: a
	});
}
// src/conversation/timeline/Day.tsx
var ao = p(Date.now());
setInterval(() => {
	new Date().getDate() !== new Date(ao.value).getDate() && (ao.value = Date.now());
}, 3e4);
function oo({ at: t }) {
	return e("p", {
		class: "day",
		children: re(t, ao.value)
	});
}
// src/conversation/timeline/Message.tsx
function so({ event: t, model: n, original: r, shown: i = t.text }) {
	let a = r && n.originals.value.get(t.seq), o = n.party(t.by)?.role, s = t.by === void 0 || o !== void 0 && o !== "customer";
	return e(f, { children: [e(lr, {
		text: a ? a.text : i,
		markdown: s
	}), a && e("p", {
		class: "original",
		children: r(a.until)
	})] });
}
var co = ({ at: t }) => e("time", {
	dateTime: t,
	title: R(t),
	children: y(t)
});
function lo({ row: n, model: r, customer: i, whisper: a, author: o, original: s }) {
	let { event: c, mine: l, last: u } = n;
	if (a !== null) return e(es, {
		event: c,
		to: a,
		model: r,
		original: s
	});
	let d = r.parties.value.get(c.by ?? 0), f = c.type === "message" ? c.content : void 0, p = c.type === "message" && e(ea, {
		event: c,
		model: r,
		customer: i
	}), h = !d || d.role === "bot" || d.role === "flow", g = l ? "mine" : `theirs ${!d || d.role === "flow" ? "system" : d.role}`;
	return e("div", {
		class: `message ${g} ${u ? "last" : ""}`,
		"data-seq": c.seq,
		"data-id": c.id,
		children: [
			!l && (u ? e(m, {
				name: d?.nick ?? "",
				highlighted: !h,
				...h ? { icon: t } : {}
			}) : e("span", { class: "face none" })),
			e("div", {
				class: "what",
				children: [
					e(eo, {
						label: o,
						by: c.by,
						model: r
					}),
					e(so, {
						event: c,
						model: r,
						original: s,
						shown: f ? z(c.text, f) : c.text
					}),
					!i && p
				]
			}),
			i && p,
			e("span", {
				class: "at",
				children: [l && e(uo, {
					seq: c.seq,
					model: r
				}), e(co, { at: c.at })]
			})
		]
	});
}
function uo({ seq: t, model: n }) {
	let r = n.read.value >= t;
	return e(f, { children: [e(r ? a : T, { size: "small" }), e("span", {
		class: "mark",
		children: b(r ? "talk.read" : "talk.sent")
	})] });
}
function es({ event: t, to: n, ...r }) {
	return e("div", {
		class: `message whisper ${t.type}`,
		"data-seq": t.seq,
		"data-id": t.id,
		children: [
			e(de, {}),
			e("div", {
				class: "what",
				children: [e("b", { children: n }), e(so, {
					event: t,
					...r
				})]
			}),
			e("span", {
				class: "at",
				children: e(co, { at: t.at })
			})
		]
	});
}
function ts({ event: t, model: n }) {
	let { url: r } = t;
	return e("p", {
		class: "event",
		"data-seq": t.seq,
		children: [
			b("talk.shared", { name: n.isMine(t.by) ? b("talk.you") : Y(n.parties.value.get(t.by ?? 0)) }),
			" ",
			/^https?:\/\//i.test(r) ? e("a", {
				href: r,
				target: "_blank",
				rel: "noopener noreferrer nofollow",
				dir: "auto",
				children: r
			}) : e("span", {
				dir: "auto",
				children: r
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
		e && (o && A(o.at, s.at) === 0 || i.push({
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
function os({ model: t, events: n = t.events, Row: r = ss, describe: a = ua, whisper: s, author: l, original: u, customer: d, unread: f, pinned: p = 0, id: m, children: h }) {
	let g = w(null), v = w(!0), y = w(0), x = w(0), S = N(Z), C = !!d, T = _(() => i(() => (t.parties.value, ns(C ? et(n.value) : n.value, {
		model: t,
		describe: (e) => a(e, t),
		unread: f
	}))), [
		t,
		n,
		a,
		f,
		C
	]), E = _(() => i(() => t.outbox.value.findLast(({ frame: e }) => e.op === "send")?.n), [t]).value, D = T.value.slice(-S.value - p), O = D.length < T.value.length, k = () => {
		let { current: e } = g;
		e && v.current && !p && (e.scrollTop = e.scrollHeight);
	}, A = () => {
		let { current: e } = g;
		e && O && (x.current = e.scrollHeight - e.scrollTop, S.value += Z);
	};
	return c(() => {
		g.current && x.current && (g.current.scrollTop = g.current.scrollHeight - x.current), x.current = 0;
	}, [S.value]), c(() => {
		E && (v.current = !0);
	}, [E]), c(k), c(() => void (W.peek() ? Promise.resolve() : or ??= sr()), []), o(() => {
		let { current: e } = g;
		if (!e) return;
		let t = new ResizeObserver(k);
		t.observe(e);
		for (let n of e.children) t.observe(n);
		return () => t.disconnect();
	}, [p]), e("section", {
		class: "roll",
		ref: g,
		onScroll: () => {
			let { current: e } = g;
			if (!e) return;
			let t = e.scrollTop < y.current;
			y.current = e.scrollTop;
			let n = e.scrollHeight - e.scrollTop - e.clientHeight < as;
			v.current = n || v.current && !t, e.scrollTop < as ? A() : v.current && S.value > Z && (S.value = Z);
		},
		tabIndex: 0,
		role: "group",
		"aria-label": b("talk.messages"),
		children: e("div", {
			class: l ? "flow authored" : "flow",
			children: [
				O && e("button", {
					type: "button",
					class: "button bare earlier",
					onClick: A,
					children: b("talk.earlier")
				}),
				e("div", {
					class: "log",
					id: m,
					role: "log",
					"aria-label": b("talk.messages"),
					"aria-relevant": "additions",
					children: D.map((n) => e(r, {
						row: n,
						model: t,
						whisper: s,
						author: l,
						original: u,
						customer: d
					}, n.key))
				}),
				h
			]
		})
	});
}
function ss({ row: t, model: n, whisper: r, author: i, original: a, customer: o }) {
	switch (t.kind) {
		case "day": return e(oo, { at: t.at });
		case "new": return e("p", {
			class: "fresh",
			children: b("talk.new")
		});
		case "line": return e("p", {
			class: `event ${t.event.type}`,
			"data-seq": t.event.seq,
			children: t.text
		});
		case "link": return e(ts, {
			event: t.event,
			model: n
		});
		case "file": return e(no, {
			event: t.event,
			isGone: t.isGone,
			model: n,
			isStaff: !!r,
			author: i?.(t.event, n),
			whisper: r?.(t, n) ?? null
		});
		case "message": return e(lo, {
			row: t,
			model: n,
			customer: o,
			whisper: r?.(t, n) ?? null,
			author: i?.(t.event, n),
			original: a
		});
	}
}
// src/conversation/staff.ts
var cs = (e, t) => {
	switch (e.type) {
		case "queued": return I("event.queued", { queue: e.queue });
		case "offered": return I("event.offered", { agent: e.agent });
		case "assigned": return I("event.assigned", { agent: e.agent });
		case "concluded": return I("event.concluded", { agent: e.agent });
		case "transferred": return I("event.transferred", { to: Object.values(e.to).join() });
		case "disposition": return I("event.disposition", { code: e.code });
		case "data": return I("event.data", { data: ls(e.set) });
		case "idle_alert": return I("event.idle");
		case "stopped": return I("event.stopped");
		default: return e.type, ua(e, t);
	}
}, ls = (e = {}) => Object.entries(e).map(([e, t]) => `${e} = ${h(String(t))}`).join(", "), us = (e) => I("talk.original", { time: y(e) });
function ds(e, t) {
	let n = t.party(e.by), r = e.by_staff ?? e.by_integration, i = !n && r ? h(r) : Y(n);
	return e.type === "note" ? n || r ? I("event.noteFrom", { name: i }) : I("event.note") : typeof e.audience == "object" ? I("event.toOne", {
		name: i,
		only: Y(t.party(e.audience.only))
	}) : e.audience === "staff" ? I("event.toColleagues", { name: i }) : e.audience === "supervisors" ? I("event.toSupervisors", { name: i }) : null;
}
// src/staff/describeCenter.ts
function ec(e, t) {
	switch (e.type) {
		case "identified": return sc(e, t);
		case "consult_requested": {
			let n = rc(e, t), r = I(`event.invited.${e.mode}`, {
				from: n,
				to: nc(e.target)
			});
			return e.note ? `${r}: ${h(e.note)}` : r;
		}
		case "consult_offered":
		case "consult_offer_ended": return null;
		case "consult_accepted": return ic(e, t)?.mode === "consult" ? I("event.consultBegan", { name: P(e.agent) }) : null;
		case "consult_ended": return lc(e, t);
		case "parked": {
			let t = I(e.on_due === "close" ? "event.parkedToClose" : "event.parked", { due: R(e.due) });
			return e.workbin ? `${t} (${s(e.workbin)})` : t;
		}
		case "unparked": return e.why === "pull" ? null : I(e.why === "message" || e.why === "due" ? `event.unparked.${e.why}` : "event.unparked");
		case "tags_changed": {
			let t = [...e.added.map((e) => `+${E(e)}`), ...e.removed.map((e) => `−${E(e)}`)];
			return I(e.of === "contact" ? "event.contactTags" : "event.tags", { changes: t.join(", ") });
		}
		case "reply_deadline_missed": return I(e.kind === "next_reply" ? "event.missedNextReply" : "event.missedFirstReply");
		default: return e.type, tc(e, t);
	}
}
function tc(e, t) {
	if (e.type === "assigned" && e.via) return I(e.via === "warm" ? "event.warmTransfer" : "event.taken", { name: P(e.agent) });
	if (e.type === "concluded" && (e.why === "parked" || e.why === "transferred" && ac(e, t)) || e.type === "joined" && oc(e.party, t) || e.type === "left" && oc(t.party(e.party), t)) return null;
}
var nc = (e) => h("agent" in e ? P(e.agent) : v(e.queue));
function rc({ by: e, by_staff: t, by_integration: n }, r) {
	return h(r.party(e)?.nick || (t ? P(t) : n) || I("role.system"));
}
function Q(e, t, n) {
	return e.events.peek().findLast((e) => e.type === t && n(e));
}
var ic = ({ consult: e }, t) => Q(t, "consult_requested", ({ seq: t }) => t === e), ac = ({ seq: e }, t) => Q(t, "assigned", (t) => t.seq === e + 1)?.via !== void 0, oc = (e, t) => e?.audience === "staff" && Q(t, "consult_accepted", ({ agent: t }) => t === e.agent) !== void 0;
function sc(e, t) {
	let n = Q(t, "identified", ({ seq: t }) => t < e.seq);
	return n ? n.contact_id === e.contact_id ? null : I("event.relinked") : I(e.verified ? "event.identifiedVerified" : "event.identified");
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
	return r ? n.mode === "consult" ? I("event.consultEnded", { name: P(r.agent) }) : null : I(cc[e.why] ?? "event.invitationCancelled", { name: nc(n.target) });
}
// src/staff/describe.ts
var uc = ({ events: e }) => e.peek().find((e) => e.type === "created")?.service ?? "";
function dc(e, t) {
	switch (e.type) {
		case "queued": return {
			...e,
			queue: v(e.queue)
		};
		case "offered":
		case "assigned":
		case "concluded": return {
			...e,
			agent: P(e.agent)
		};
		case "transferred": {
			let { to: n } = e;
			return "step" in n ? {
				...e,
				to: { step: C(n.step, uc(t)) }
			} : {
				...e,
				to: "agent" in n ? { agent: P(n.agent) } : { queue: v(n.queue) }
			};
		}
		case "disposition": return {
			...e,
			code: nt(e.code)
		};
		default: return e;
	}
}
var el = ["offered", "assigned"], tl = (e, t) => {
	let n = ec(e, t);
	return n === void 0 ? el.includes(e.type) ? null : cs(dc(e, t), t) : n;
};
function nl({ by: e, by_staff: t, by_integration: n }, r) {
	let i = r.parties.value.get(e ?? 0), a = i?.role ?? (t ? "agent" : n ? "integration" : "flow"), o = i?.nick || (t ? P(t) : n);
	return [a !== "flow" && (a !== "customer" || o !== "Customer") && o && h(o), I(`role.${a}`)].filter(Boolean).join(" · ");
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
function al({ name: t, label: n, choices: r, text: i, onText: a, hint: o, trouble: s }) {
	let l = S(), u = w(null), d = w(null), f = N(!1), p = N(0), m = N(!1), h = !m.value && il(r, i) !== void 0, g = $(r, h ? "" : i).slice(0, rl), _ = (e) => {
		f.value = e && r.length > 0, p.value = Math.max(0, h ? g.findIndex(({ label: e }) => e === i) : 0);
	}, v = (e) => e === i ? g[p.value] : $(r, e)[0], y = (e) => {
		e && a(e.label), m.value = !1, f.value = !1;
	};
	return c(() => {
		u.current && u.current.value !== i && (u.current.value = i);
	}, [i]), c(() => {
		let { current: e } = d, { current: t } = u;
		if (!e || !t || (e.togglePopover(f.value), !f.value)) return;
		let n = t.getBoundingClientRect(), r = n.bottom + e.offsetHeight + 8 < innerHeight;
		Object.assign(e.style, {
			left: `${n.left}px`,
			width: `${n.width}px`,
			top: `${r ? n.bottom + 4 : Math.max(8, n.top - e.offsetHeight - 4)}px`
		}), e.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" });
	}), e("div", {
		class: "labelled choose",
		children: [
			e("label", {
				class: "label",
				for: l,
				children: n
			}),
			e("input", {
				ref: u,
				id: l,
				name: t,
				class: "field",
				role: "combobox",
				autocomplete: "off",
				dir: "auto",
				placeholder: o,
				"aria-expanded": f.value,
				"aria-controls": `${l}-list`,
				"aria-autocomplete": "list",
				"aria-activedescendant": f.value && g[p.value] ? `${l}-${p.value}` : void 0,
				"aria-invalid": s ? !0 : void 0,
				"aria-describedby": s ? `${l}-trouble` : void 0,
				onInput: ({ currentTarget: e }) => {
					m.value = !0, a(e.value), _(!0), p.value = 0;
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
					if (t) f.value ? p.value = (p.value + t + g.length) % Math.max(1, g.length) : _(!0);
					else if (e.key === "Enter" && f.value && v(e.currentTarget.value)) y(v(e.currentTarget.value));
					else if (e.key === "Escape" && f.value) f.value = !1;
					else return;
					e.preventDefault(), e.stopPropagation();
				}
			}),
			e("div", {
				id: `${l}-list`,
				ref: d,
				popover: "manual",
				role: "listbox",
				"aria-label": n,
				class: "menu choices",
				children: [g.map((t, n) => e("div", {
					id: `${l}-${n}`,
					role: "option",
					tabIndex: -1,
					"aria-selected": n === p.value,
					"data-value": t.value,
					onPointerDown: (e) => e.preventDefault(),
					onClick: () => y(t),
					children: [e("span", {
						class: "cut",
						dir: "auto",
						children: t.label
					}), e("span", {
						class: "soft small-text cut",
						children: t.hint ?? t.group
					})]
				}, t.value + t.group)), g.length === 0 && e("div", {
					tabIndex: -1,
					class: "soft",
					role: "option",
					"aria-selected": "false",
					"aria-disabled": "true",
					children: I("choose.none")
				})]
			}),
			s && e("p", {
				class: "trouble",
				id: `${l}-trouble`,
				role: "alert",
				children: s
			})
		]
	});
}
// src/staff/parts/Tags.tsx
var ol = 12;
function sl({ label: t, addLabel: n, tags: r, available: i, onChange: a, id: o }) {
	let s = N(""), c = i.filter((e) => !r.includes(e)).map((e) => ({
		value: e,
		label: E(e)
	})), l = a && c.length > 0;
	if (r.length === 0 && !l) return null;
	let d = $(c, s.value).slice(0, ol), f = (e, t) => {
		e && (t.closest("[popover]")?.hidePopover(), s.value = "", a?.({ add: [e] }));
	};
	return e("div", {
		class: "tags",
		role: "group",
		"aria-label": t,
		children: [r.map((t) => e("span", {
			class: "chip",
			children: [E(t), a && e("button", {
				type: "button",
				"aria-label": I("tags.remove", { tag: E(t) }),
				onClick: () => a({ remove: [t] }),
				children: e(u, { size: "small" })
			})]
		}, t)), l && e(te, {
			...o ? { id: o } : {},
			label: n,
			icon: tt,
			worded: !0,
			children: [
				e("input", {
					class: "field",
					"aria-label": I("tags.find"),
					placeholder: I("tags.find"),
					value: s.value,
					onInput: ({ currentTarget: e }) => s.value = e.value,
					onKeyDown: (e) => {
						e.key !== "Enter" || e.isComposing || (e.preventDefault(), f($(c, e.currentTarget.value)[0]?.value, e.currentTarget));
					}
				}),
				d.map(({ value: t, label: n }) => e(g, {
					bare: !0,
					small: !0,
					onClick: ({ currentTarget: e }) => f(t, e),
					children: n
				}, t)),
				d.length === 0 && e("p", {
					class: "soft",
					children: I("choose.none")
				})
			]
		})]
	});
}
// src/staff/record.ts
async function cl(e, t = "") {
	let { events: n } = await le("GET /v1/records/{session}/transcript", {
		path: { session: e },
		query: { through: t },
		timeoutMs: 6e4
	}), r = new oe({
		session: e,
		store: new ee("sessionStorage", "holdfast.past."),
		isMe: (e) => e.agent === D.peek()?.agent,
		token: () => D.peek()?.token ?? "",
		through: t,
		transmit: () => {},
		reconnect: () => {}
	});
	for (let e of n) r.receive({ event: e });
	return r;
}
export { rn as C, at as D, z as E, ur as S, st as T, aa as _, il as a, K as b, nc as c, os as d, ss as f, sa as g, Y as h, $ as i, us as l, da as m, sl as n, nl as o, no as p, al as r, tl as s, cl as t, ds as u, ta as v, en as w, lr as x, di as y };
