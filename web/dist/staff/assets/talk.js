import { $ as e, $n as t, $t as n, An as r, B as i, Dt as a, En as o, G as s, Gn as c, In as l, It as u, Kn as d, Kt as f, Lt as p, M as m, Nn as h, Q as g, Qt as _, R as v, Sn as y, St as b, Un as x, Wn as S, X as C, Xn as w, Y as T, Yn as E, Z as D, Zn as O, Zt as k, bn as A, cn as j, d as M, er as N, g as ee, gn as te, h as ne, ht as re, in as ie, jn as ae, jt as oe, kn as P, lt as se, mn as ce, nt as le, ot as ue, p as de, pn as et, qt as tt, rr as nt, st as F, tn as rt, wn as it, y as at, z as I, zn as L } from "./shared.js";
// src/conversation/content/answers.ts
function ot({ type: e, items: t }) {
	return (e === "cards" ? t.flatMap(({ actions: e = [] }) => e.filter(({ url: e }) => !e)) : t).map(({ id: e = "", title: t = "" }) => ({
		id: e,
		title: t
	}));
}
function st(e, { picked: t = [], values: n = {} }) {
	let r = ot(e).filter(({ id: e }) => t.includes(e)), i = e.items.filter(({ id: e }) => e && n[e]);
	return [...r.length ? [r.map(({ title: e }) => e).join(", ")] : [], ...i.map(({ id: e = "", title: t = "" }) => `${t}: ${n[e]}`)].join("\n");
}
var ct = (e) => e.map((e, t) => `${t + 1} ${e}`).join("\n");
function R(e, { items: t }) {
	let n = new Set(t.map(({ title: e }) => e?.trim().toLowerCase()).filter(Boolean)), r = e.split("\n"), i = (e) => {
		let t = e.trim().toLowerCase();
		return !t || n.has(t) || n.has(t.replace(/^(\d+|[-*•])[.):]?\s*/, ""));
	}, a = r.findLastIndex((e) => !i(e));
	return a < 0 ? e : r.slice(0, a + 1).join("\n");
}
function lt(e, t) {
	let n = [];
	for (let r of e) {
		let e = t(r), i = n.at(-1);
		i?.[0] === e ? i[1].push(r) : n.push([e, [r]]);
	}
	return n;
}
// src/conversation/composer/keys.ts
function ut(e) {
	return e.key === "Enter" && !e.shiftKey && !e.isComposing && e.keyCode !== 229;
}
// src/conversation/composer/typing.ts
var dt = 1e3, en = 5e3, tn = class {
	constructor(e) {
		this.sentAt = -1e3, this.isOn = !1, this.notify = e;
	}
	typed(e) {
		if (!e) return this.stop();
		clearTimeout(this.idleTimer), clearTimeout(this.sendTimer), this.idleTimer = setTimeout(() => this.stop(), en), this.sendTimer = setTimeout(() => this.send(e), Math.max(0, this.sentAt + dt - performance.now()));
	}
	stop() {
		clearTimeout(this.idleTimer), clearTimeout(this.sendTimer), this.isOn && (this.isOn = !1, this.sentAt = -1e3, this.notify(!1, ""));
	}
	send(e) {
		this.isOn = !0, this.sentAt = performance.now(), this.notify(!0, e);
	}
}, nn = typeof CSS < "u" && CSS.supports?.("field-sizing", "content");
function rn(e) {
	let { draft: n, onSend: r, onTyping: i, onKey: a, before: o, after: s, focus: c } = e, l = E(null), f = E(i);
	f.current = i;
	let p = d(() => new tn((e, t) => f.current?.(e, t)), []), m = n.value;
	w(() => {
		let { current: e } = l;
		e && (e.value !== m && (e.value = m), nn || (e.style.height = "auto", e.style.height = `${e.scrollHeight}px`));
	}, [m]), t(() => (c && !document.activeElement?.closest("[popover]") && l.current?.focus(), () => p.stop()), []);
	let g = () => {
		let e = l.current?.value.trimEnd() ?? "";
		e.trim() && (n.value = "", p.stop(), r(e), l.current?.focus());
	};
	return u("form", {
		id: e.formId,
		class: `composer ${e.class ?? ""}`,
		onSubmit: (e) => {
			e.preventDefault(), g();
		},
		children: [
			o,
			u("textarea", {
				ref: l,
				id: e.id,
				name: e.name ?? "text",
				rows: 1,
				disabled: e.disabled,
				dir: "auto",
				"aria-label": e.label ?? h("write.label"),
				placeholder: e.hint ?? h("write.hint"),
				enterkeyhint: "send",
				...e.list ? {
					"aria-autocomplete": "list",
					"aria-controls": e.list.id,
					"aria-activedescendant": e.list.row
				} : {},
				onInput: ({ currentTarget: e }) => {
					n.value = e.value, p.typed(e.value);
				},
				onKeyDown: (e) => {
					!a?.(e) && ut(e) && (e.preventDefault(), g());
				}
			}),
			s ?? u(I, {
				type: "submit",
				primary: !0,
				iconLabel: h("write.send"),
				icon: oe,
				class: "send"
			})
		]
	});
}
// src/conversation/composer/draft.ts
var an = new Map(), on = new j("sessionStorage", "holdfast.tab.");
function sn(e, t) {
	let n = e.prefix + t, r = an.get(n);
	if (r) return r;
	let i = c(on.get(n) ?? e.get(t) ?? "");
	return S(() => {
		on.set(n, i.value), i.value ? e.set(t, i.value) : e.remove(t);
	}), an.set(n, i), i;
}
// src/conversation/text/links.ts
var cn = String.raw`(?:https?://|www\.)[\p{L}\p{M}\p{N}!#-;=?-_{-~]+`, z = String.raw`\p{sc=Latin}\d`, ln = `[${z}-]{1,63}`, un = String.raw`[${z}][${z}._%+'-]{0,63}@(?:${ln}\.){1,8}\p{sc=Latin}{2,24}`, B = RegExp(`(${cn})|${un}`, "giu"), dn = String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}]`, er = new RegExp(String.raw`[a-z\d]/?を|[a-z\d][.,:;!?)]?${dn}`, "iu"), tr = 200, nr = {
	")": "(",
	"]": "[",
	"}": "{"
};
function rr(e) {
	let t = er.exec(e), n = t ? t.index + t[0].replace(/[^!-~]+$/, "").length : e.length, r = e.search(/[,;|](?:https?:\/\/|www\.)/i);
	r >= 0 && (n = Math.min(n, r));
	let i = [];
	for (let t = 0; t < n; t += 1) {
		let r = e.charAt(t);
		"([{".includes(r) ? i.push({
			bracket: r,
			at: t
		}) : nr[r] && i.pop()?.bracket !== nr[r] && (n = t);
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
var ir = /(?:[\p{L}\p{M}\p{N}-]{1,63}\.){1,8}\p{L}[\p{L}\p{M}\p{N}-]{1,62}|\d{1,3}(?:\.\d{1,3}){3}/gu, ar = /^[^.]+\.(?:pdf|docx?|xlsx?|pptx?|csv|txt|html?|php|json|js|png|jpe?g|gif)$/, H = (e) => new URL(V(e) ?? "about:blank").hostname.replace(/^www\./, "");
function or(e, t) {
	let { protocol: n, pathname: r } = new URL(t), i = n === "mailto:", a = e.normalize("NFKC").replace(/\p{Cf}/gu, "").toLowerCase(), o = r.toLowerCase();
	if (i && a.match(new RegExp(un, "gu"))?.some((e) => e !== o)) return !0;
	let s = H(i ? `https://${o.split("@").at(-1)}` : t);
	return !i && sr(a).some((e) => typeof e != "string" && H(e.href) !== s) ? !0 : ((i ? a.replaceAll(o, " ") : a).replace(/(\.\p{L}{2,24})\/\S*/gu, "$1").match(ir) ?? []).some((e) => !ar.test(e) && !`.${s}`.endsWith(`.${H(`https://${e}`)}`));
}
function sr(e) {
	let t = [], n = 0;
	B.lastIndex = 0;
	for (let r = 0; r < tr; r += 1) {
		let r = B.exec(e);
		if (!r) break;
		let i = r[1] ? rr(r[1]) : r[0], a = /^www/i.test(r[1] ?? "") && (/\w/.test(e.charAt(r.index - 1)) || !/\..+\../.test(i)) ? null : V(r[1] ? i : `mailto:${i.replaceAll("%", "%25")}`);
		a && (t.push(e.slice(n, r.index), {
			text: i,
			href: a
		}), n = r.index + i.length, B.lastIndex = n);
	}
	return [...t, e.slice(n)].filter(Boolean);
}
// src/conversation/text/Text.tsx
var U = c(null), cr = 8, lr;
async function ur() {
	for (let e = 0; e < cr && !U.peek(); e += 1) {
		let t = new URL(`assets/markdown.js${e ? `?retry=${Date.now()}` : ""}`, ce).href;
		try {
			U.value = await import(t);
		} catch {
			await te(et(e));
		}
	}
	lr = void 0;
}
function dr() {
	return U.peek() ? Promise.resolve() : lr ??= ur();
}
function W({ href: e, dir: t, children: n }) {
	return u("a", {
		href: e,
		title: e,
		dir: t,
		target: "_blank",
		rel: "noopener noreferrer nofollow",
		children: n
	});
}
function G({ text: e }) {
	let t = d(() => sr(e), [e]);
	return u(N, { children: t.map((e, t) => typeof e == "string" ? e : u(W, {
		href: e.href,
		dir: "ltr",
		children: e.text
	}, t)) });
}
function ei(e, t = !1) {
	if (typeof e == "string") return t ? e : u(G, { text: e });
	let { tag: n, children: r, value: i } = e, a = n === "a" && !t ? V(e.href ?? "") : null;
	if (n === "hr") return u("hr", {});
	if (a && or(K(e), a)) {
		let t = u(W, {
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
	let o = r.map((e) => ei(e, t || a !== null));
	return a ? u(W, {
		href: a,
		children: o
	}) : n === "a" ? t || !e.href || e.href === K(e) ? o : [o, ` (${e.href})`] : nt(n, n === "code" || n === "pre" ? { dir: "ltr" } : { value: i }, o);
}
function ti({ text: e, markdown: t }) {
	let n = t ? U.value?.parse : void 0, r = d(() => n?.(e)?.map((e) => ei(e)) ?? u(G, { text: e }), [e, n]);
	return u("div", {
		class: "text",
		dir: "auto",
		children: r
	});
}
var K = (e) => typeof e == "string" ? e : e.children.map(K).join("") + ([
	"p",
	"li",
	"pre"
].includes(e.tag) ? " " : ""), ni = (e) => U.value?.parse(e)?.map(K).join("").trim() ?? e, ri = (e, t) => U.value?.toMarkup?.(e, t) ?? e;
// src/conversation/content/Choices.tsx
function ii({ content: e, given: t, pick: n }) {
	let { type: r, items: i, multiple: a, button: o } = e, s = lt(i, ({ section: e = "" }) => e), c = (e) => s.map(([t, n]) => u("div", {
		class: `picks ${r}`,
		...t ? {
			role: "group",
			"aria-label": t
		} : {},
		children: [t && u("b", {
			class: "section",
			children: t
		}), n.map(e)]
	}, t));
	return n ? a ? u("form", {
		class: "rich",
		onSubmit: (e) => {
			e.preventDefault();
			let t = new FormData(e.currentTarget).getAll("picked").map(String);
			t.length && J(() => n({ picked: t }))(e);
		},
		children: [c((e) => u("label", {
			class: "reply",
			children: [u("input", {
				type: "checkbox",
				name: "picked",
				value: e.id
			}), u(ai, { item: e })]
		}, e.id)), u(I, {
			type: "submit",
			primary: !0,
			children: o || h("write.send")
		})]
	}) : u("div", {
		class: "rich",
		children: c((e) => u("button", {
			type: "button",
			class: "reply",
			onClick: J(() => n({ picked: [e.id ?? ""] })),
			children: [u(ai, { item: e }), u(b, { mirror: !0 })]
		}, e.id))
	}) : u(N, { children: c((e) => u(q, {
		item: e,
		isPicked: !!t?.picked?.includes(e.id ?? "")
	}, e.id)) });
}
var ai = ({ item: { title: e, text: t } }) => u("span", {
	class: "grow",
	dir: "auto",
	children: [u("b", { children: e }), t && u("span", {
		class: "soft",
		children: t
	})]
});
function q({ item: e, isPicked: t }) {
	return u("span", {
		class: `reply ${t ? "picked" : ""}`,
		dir: "auto",
		title: e.text,
		children: [t && u(T, { size: "small" }), e.title]
	});
}
var J = (e) => ({ currentTarget: t }) => {
	let n = t instanceof Element ? t.closest(".roll") : null;
	e(), n?.focus({ preventScroll: !0 });
};
// src/conversation/content/Links.tsx
function oi({ content: e, pictures: t }) {
	return u("div", {
		class: "rich",
		children: e.items.map(({ title: n, text: r, image: i, url: a, file: o }, s) => u("div", {
			class: "slide",
			children: [
				t && u(ui, { url: i ?? (e.type === "media" ? a : void 0) }),
				a ? u(li, {
					url: a,
					title: n || ci(a)
				}) : u(si, {
					title: n,
					file: o
				}),
				r && u("span", {
					class: "soft",
					dir: "auto",
					children: u(G, { text: r })
				})
			]
		}, s))
	});
}
var si = ({ title: e, file: t }) => u("span", {
	class: "row",
	"data-file": t,
	children: [u(F, {}), u("b", {
		dir: "auto",
		children: e
	})]
}), ci = (e) => {
	let t = V(e);
	return t ? new URL(t).host : e;
};
function li({ url: e, title: t }) {
	return /^https:\/\//i.test(e) ? u("a", {
		class: "reply",
		href: e,
		target: "_blank",
		rel: "noopener noreferrer nofollow",
		title: e,
		children: [
			u(se, { size: "small" }),
			u("span", {
				class: "grow",
				dir: "auto",
				children: t
			}),
			u(b, { mirror: !0 })
		]
	}) : u("span", {
		dir: "auto",
		children: t
	});
}
function ui({ url: e }) {
	return !e || !/^https:\/\//i.test(e) ? null : u("img", {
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
var di = {
	email: "email",
	phone: "tel",
	date: "date"
}, ea = {
	email: "email",
	phone: "tel"
}, ta = ({ at: e = "", minutes: t }) => t ? `${P(e)} – ${P(Date.parse(e) + t * 6e4)}` : P(e), na = {
	quick_replies: ii,
	list: ii,
	time: function({ content: e, given: t, pick: n }) {
		return u("div", {
			class: "rich",
			children: lt(e.items, ({ at: e = "" }) => y(e)).map(([e, r]) => u("div", {
				class: "picks times",
				role: "group",
				"aria-label": e,
				children: [u("b", {
					class: "section",
					children: e
				}), r.map((e) => n ? u("button", {
					type: "button",
					class: "reply",
					title: o(e.at ?? ""),
					onClick: J(() => n({ picked: [e.id ?? ""] })),
					children: ta(e)
				}, e.id) : u(q, {
					item: { title: ta(e) },
					isPicked: !!t?.picked?.includes(e.id ?? "")
				}, e.id))]
			}, e))
		});
	},
	cards: 
	// src/conversation/content/Cards.tsx
	function({ content: e, given: t, pick: n, pictures: r }) {
		return u("ul", {
			class: "deck",
			children: e.items.map(({ title: e, text: i, image: a, actions: o = [] }, s) => u("li", {
				class: "slide",
				children: [
					r && u(ui, { url: a }),
					u("b", {
						dir: "auto",
						children: e
					}),
					i && u("span", {
						class: "soft",
						dir: "auto",
						children: u(G, { text: i })
					}),
					o.map(({ id: e = "", title: r = "", url: i }) => i ? u(li, {
						url: i,
						title: r
					}, r) : n ? u("button", {
						type: "button",
						class: "reply",
						onClick: J(() => n({ picked: [e] })),
						children: r
					}, e) : u(q, {
						item: { title: r },
						isPicked: !!t?.picked?.includes(e)
					}, e))
				]
			}, s))
		});
	},
	form: function({ content: e, given: t, pick: n }) {
		let { items: r, button: a } = e;
		return n ? u("form", {
			class: "rich slide",
			onSubmit: (e) => {
				e.preventDefault();
				let t = [...new FormData(e.currentTarget)].map(([e, t]) => [e, String(t).trim()]), r = Object.fromEntries(t.filter(([, e]) => e));
				Object.keys(r).length && J(() => n({ values: r }))(e);
			},
			children: [r.map(({ id: e = "", title: t, text: n, input: r = "text", required: a = !1, choices: o }) => u(i, {
				name: e,
				label: t,
				hint: n ?? (a ? void 0 : h("form.optional")),
				required: a,
				type: di[r] ?? "text",
				inputMode: r === "number" ? "decimal" : void 0,
				autocomplete: ea[r] ?? "on",
				choices: r === "choice" ? o?.map((e) => ({
					value: e,
					label: e
				})) : void 0,
				emptyLabel: h("form.choose")
			}, e)), u(I, {
				type: "submit",
				primary: !0,
				children: a || h("write.send")
			})]
		}) : u("dl", {
			class: "filled",
			children: r.map(({ id: e = "", title: n }) => u("div", { children: [u("dt", {
				dir: "auto",
				children: n
			}), u("dd", {
				dir: "auto",
				children: t?.values?.[e] ?? "…"
			})] }, e))
		});
	},
	link: oi,
	media: oi
};
function ra({ content: e, given: t, pick: n, pictures: r = !1 }) {
	let i = na[e.type];
	return i ? u(i, {
		content: e,
		given: t,
		pick: n,
		pictures: r
	}) : null;
}
function ia({ event: e, model: t, customer: n }) {
	let { content: r, seq: i } = e;
	if (!r) return null;
	let a = t.outbox.value.find(({ frame: e, state: t }) => e.answer?.to === i && t !== "refused"), o = t.answers.value.get(i) ?? a?.frame.answer;
	if (!n) return u(ra, {
		content: r,
		given: o
	});
	let s = n === "over" || !!o || r.type === "quick_replies" && t.hasSentSince(i);
	return s && ![
		"cards",
		"link",
		"media"
	].includes(r.type) ? null : u(ra, {
		content: r,
		given: o,
		pick: s ? void 0 : (e) => n(st(r, e), {
			to: i,
			...e
		}),
		pictures: !0
	});
}
// src/conversation/files/Attach.tsx
function aa({ model: e, audience: n = "all", low: r = !1 }) {
	let { files: i } = e, a = E(null), o = !!i?.limits.value?.allowed, s = E(n);
	return s.current = n, t(() => void i?.loadLimits(), [i]), t(() => {
		let e = a.current?.closest("section");
		if (i && e && o) return sa(e, (e) => i.add(e, s.current));
	}, [i, o]), !i || !o ? null : u(N, { children: [u("input", {
		ref: a,
		type: "file",
		hidden: !0,
		multiple: !0,
		accept: i.limits.value?.types.join(","),
		onChange: ({ currentTarget: e }) => {
			i.add(e.files ?? [], n), e.value = "";
		}
	}), u(I, {
		bare: !0,
		small: r,
		class: "attach",
		iconLabel: h("file.send"),
		icon: D,
		onClick: () => a.current?.click()
	})] });
}
var oa = (e) => [...e?.files ?? []];
function sa(e, t) {
	let n = new AbortController(), r = (t, r) => e.addEventListener(t, r, { signal: n.signal }), i = (t) => e.classList.toggle("drops", t);
	return r("paste", (e) => {
		let n = oa(e.clipboardData);
		n.length && !e.clipboardData?.types.includes("text/plain") && (e.preventDefault(), t(n));
	}), r("dragover", (e) => {
		e.dataTransfer?.types.includes("Files") && (e.preventDefault(), i(!0));
	}), r("dragleave", (t) => {
		e.contains(t.relatedTarget) || i(!1);
	}), r("drop", (e) => {
		i(!1);
		let n = oa(e.dataTransfer);
		n.length && (e.preventDefault(), t(n));
	}), () => {
		i(!1), n.abort();
	};
}
// src/conversation/files/Uploads.tsx
var ca = [
	410,
	413,
	415,
	422
];
function la({ model: e }) {
	let { files: t } = e;
	return t?.uploads.value.length ? u("div", {
		class: "pending files",
		role: "group",
		"aria-label": h("file.pending"),
		children: t.uploads.value.map((t) => u(ua, {
			upload: t,
			model: e
		}, t.id))
	}) : null;
}
function ua({ upload: { id: t, file: n, sent: i, audience: a, error: o }, model: s }) {
	let c = l(n.name), d = () => s.files?.cancel(t);
	return u("div", {
		class: `message mine last ${o ? "refused" : "sending"} ${a === "all" ? "" : "hushed"}`,
		children: [u("div", {
			class: "what file",
			children: [
				u(F, { size: "large" }),
				u("span", {
					class: "cut grow",
					dir: "auto",
					children: n.name
				}),
				!o && u(I, {
					bare: !0,
					small: !0,
					class: "drop",
					iconLabel: h("file.cancel", { file: c }),
					icon: e,
					onClick: d
				}),
				!o && u("progress", {
					max: n.size || 1,
					value: i,
					"aria-label": h("file.progress", { file: c })
				})
			]
		}), o ? u("div", {
			class: "why",
			role: "alert",
			children: [
				u("p", { children: r(o) }),
				!ca.includes(o.status ?? 0) && u(I, {
					onClick: () => s.files?.retry(t),
					children: h("file.again")
				}),
				u(I, {
					bare: !0,
					onClick: d,
					children: h("talk.throwAway")
				})
			]
		}) : u("span", {
			class: "at",
			children: n.size > 0 && h("file.sent", {
				sent: ae(i),
				all: ae(n.size)
			})
		})]
	});
}
// src/conversation/Pending.tsx
function da({ model: e, onEdit: t, explain: n = r, describeWrite: i = () => "", actions: a, id: o }) {
	let s = e.outbox.value.filter(({ frame: e, state: t }) => e.op === "send" || t === "refused" && e.kind !== "read");
	return u("div", {
		class: "pending",
		id: o,
		role: "group",
		"aria-label": h("talk.pending"),
		children: s.map((r) => {
			let o = r.frame.text ?? i(r), s = r.state === "refused";
			return u("div", {
				class: `message mine last ${r.state}`,
				"data-id": r.frame.id,
				children: [
					u("div", {
						class: "what",
						...s ? { tabIndex: 0 } : {},
						children: u("p", {
							class: "text",
							dir: "auto",
							children: u(G, { text: r.frame.content ? R(o, r.frame.content) : o })
						})
					}),
					s ? u(eo, {
						entry: r,
						reason: n(r.refusal ?? {}, r),
						model: e,
						onEdit: t
					}) : u("span", {
						class: "at state",
						children: [u(g, { size: "small" }), h("talk.sending")]
					}),
					a?.(r)
				]
			}, r.frame.id);
		})
	});
}
function eo({ entry: e, reason: t, model: n, onEdit: r }) {
	return u("div", {
		class: "why",
		role: "alert",
		children: [
			u("p", { children: t }),
			e.frame.text !== void 0 && u(I, {
				class: "take-back",
				onClick: () => r(n.withdraw(e), e),
				children: h("talk.takeBack")
			}),
			u(I, {
				bare: !0,
				class: "throw-away",
				onClick: () => n.withdraw(e),
				children: h("talk.throwAway")
			})
		]
	});
}
// src/conversation/timeline/describe.ts
var to = {
	empty: "talk.endedEmpty",
	longest_wait: "talk.endedWait",
	idle: "talk.endedIdle"
};
function Y(e) {
	return l(e?.nick || h("talk.someone"));
}
var no = (e, t) => {
	let n = (e, n) => {
		let r = t.party(n);
		return t.isMine(n) || !r || r.role === "flow" ? null : h(e, { name: Y(r) });
	};
	switch (e.type) {
		case "joined": return n("talk.joined", e.party.party);
		case "left": return e.reason === "closed" ? null : n("talk.left", e.party);
		case "away": return n("talk.away", e.party);
		case "back": return n("talk.back", e.party);
		case "message_deleted": return h("talk.retracted");
		case "closed": return h(to[e.why] ?? "talk.ended");
		case "notice": return e.kind === "nick" ? h("talk.renamed", { name: l(e.nick) }) : e.kind === "file" ? h("talk.file", {
			name: Y(t.party(e.by)),
			file: l(e.name)
		}) : (e.kind, null);
		default: return e.type, null;
	}
};
// src/conversation/TypingIndicator.tsx
function ro({ model: e }) {
	return u("div", {
		class: "writing",
		children: [...e.typists.value].map(([t, n]) => {
			let r = e.parties.value.get(t);
			return u("div", {
				class: "message theirs last",
				children: [u(v, {
					name: r?.nick ?? "",
					highlighted: r?.role !== "customer"
				}), u("div", {
					class: "what",
					children: [u("span", {
						class: "unseen",
						children: h("talk.typing", { name: Y(r) })
					}), n ? u("span", {
						class: "preview",
						dir: "auto",
						children: n
					}) : u("span", {
						class: "dots",
						"aria-hidden": "true",
						children: [
							u("i", {}),
							u("i", {}),
							u("i", {})
						]
					})]
				})]
			}, t);
		})
	});
}
// src/conversation/timeline/Author.tsx
function io({ label: e, by: t, model: n }) {
	return e ? u("p", {
		class: "author",
		children: e
	}) : u("span", {
		class: "unseen",
		children: [n.isMine(t) ? h("talk.you") : Y(n.parties.value.get(t ?? 0)), ": "]
	});
}
// src/conversation/timeline/Message.tsx
function ao({ event: e, model: t, original: n, shown: r = e.text }) {
	let i = n && t.originals.value.get(e.seq), a = t.party(e.by)?.role, o = e.by === void 0 || a !== void 0 && a !== "customer";
	return u(N, { children: [u(ti, {
		text: i ? i.text : r,
		markdown: o
	}), i && u("p", {
		class: "original",
		children: n(i.until)
	})] });
}
var oo = ({ at: e }) => u("time", {
	dateTime: e,
	title: o(e),
	children: P(e)
});
function so({ row: e, model: t, customer: n, whisper: r, author: i, original: a }) {
	let { event: o, mine: c, last: l } = e;
	if (r !== null) return u(lo, {
		event: o,
		to: r,
		model: t,
		original: a
	});
	let d = t.parties.value.get(o.by ?? 0), f = o.type === "message" ? o.content : void 0, p = o.type === "message" && u(ia, {
		event: o,
		model: t,
		customer: n
	}), m = !d || d.role === "bot" || d.role === "flow", h = c ? "mine" : `theirs ${!d || d.role === "flow" ? "system" : d.role}`;
	return u("div", {
		class: `message ${h} ${l ? "last" : ""}`,
		"data-seq": o.seq,
		"data-id": o.id,
		children: [
			!c && (l ? u(v, {
				name: d?.nick ?? "",
				highlighted: !m,
				...m ? { icon: s } : {}
			}) : u("span", { class: "face none" })),
			u("div", {
				class: "what",
				children: [
					u(io, {
						label: i,
						by: o.by,
						model: t
					}),
					u(ao, {
						event: o,
						model: t,
						original: a,
						shown: f ? R(o.text, f) : o.text
					}),
					!n && p
				]
			}),
			n && p,
			u("span", {
				class: "at",
				children: [c && u(co, {
					seq: o.seq,
					model: t
				}), u(oo, { at: o.at })]
			})
		]
	});
}
function co({ seq: e, model: t }) {
	let n = t.read.value >= e;
	return u(N, { children: [u(n ? C : T, { size: "small" }), u("span", {
		class: "mark",
		children: h(n ? "talk.read" : "talk.sent")
	})] });
}
function lo({ event: e, to: t, ...n }) {
	return u("div", {
		class: `message whisper ${e.type}`,
		"data-seq": e.seq,
		"data-id": e.id,
		children: [
			u(ue, {}),
			u("div", {
				class: "what",
				children: [u("b", { children: t }), u(ao, {
					event: e,
					...n
				})]
			}),
			u("span", {
				class: "at",
				children: u(oo, { at: e.at })
			})
		]
	});
}
function uo({ event: e, model: t }) {
	let { url: n } = e;
	return u("p", {
		class: "event",
		"data-seq": e.seq,
		children: [
			h("talk.shared", { name: t.isMine(e.by) ? h("talk.you") : Y(t.parties.value.get(e.by ?? 0)) }),
			" ",
			/^https?:\/\//i.test(n) ? u("a", {
				href: n,
				target: "_blank",
				rel: "noopener noreferrer nofollow",
				dir: "auto",
				children: n
			}) : u("span", {
				dir: "auto",
				children: n
			})
		]
	});
}
// src/conversation/files/SharedFile.tsx
var es = [
	"image/png",
	"image/jpeg",
	"image/gif",
	"image/webp"
];
function ts({ event: e, model: t, isGone: n, whisper: r, author: i, isStaff: a, children: s }) {
	let { name: c, bytes: d, mime: f, seq: p, by: m, at: g } = e, _ = t.isMine(m), y = L(!1), b = () => t.files?.link(p, !0).then(({ url: e }) => {
		y.value = !1, location.assign(`${e}?download=1`);
	}, () => y.value = !0), x = es.includes(f) && !!t.files && !y.value;
	return u("div", {
		class: `message shared last ${r ? "whisper" : _ ? "mine" : `theirs ${t.party(m)?.role ?? ""}`}`,
		"data-seq": p,
		"data-id": e.id,
		children: [
			r && u(ue, {}),
			!r && !_ && u(v, {
				name: t.party(m)?.nick ?? "",
				highlighted: !0
			}),
			u("div", {
				class: `what ${x && !n ? "picture" : "file"}`,
				children: [
					r ? u("b", { children: r }) : u(io, {
						label: i,
						by: m,
						model: t
					}),
					n ? u("p", {
						class: "soft",
						children: h("file.gone", { file: l(c) })
					}) : x ? u(ns, {
						seq: p,
						name: c,
						model: t,
						onError: () => y.value = !0
					}) : u("button", {
						type: "button",
						class: "open",
						onClick: b,
						disabled: !t.files,
						children: [
							u(F, { size: "large" }),
							u("span", {
								class: "cut",
								dir: "auto",
								children: c
							}),
							u("span", {
								class: "soft",
								children: ae(d)
							}),
							t.files && u(le, {}),
							t.files && u("span", {
								class: "unseen",
								children: h("file.save")
							})
						]
					}),
					s,
					y.value && !n && u("p", {
						class: "trouble",
						children: h("file.trouble")
					})
				]
			}),
			u("span", {
				class: "at",
				children: [
					_ && !r && !n && u(co, {
						seq: p,
						model: t
					}),
					u("time", {
						dateTime: g,
						title: o(g),
						children: P(g)
					}),
					!n && t.files?.through === "" && (_ || a) && u(rs, {
						seq: p,
						name: c,
						model: t
					})
				]
			})
		]
	});
}
function ns({ seq: e, name: n, model: r, onError: i }) {
	let a = L(""), o = L(0), s = (t) => r.files?.link(e, t).then((e) => a.value = e.url, i);
	t(() => void s(!1), [e]);
	let c = (t) => {
		if (t.button > 1) return;
		t.preventDefault();
		let n = window.open("about:blank");
		n && (n.opener = null), r.files?.link(e, !0).then((e) => n ? n.location.replace(e.url) : location.assign(`${e.url}?download=1`), () => {
			n?.close(), i();
		});
	}, d = () => r.files?.link(e).then((e) => a.value = e.url, () => {});
	return u("a", {
		href: a.value || void 0,
		target: "_blank",
		rel: "noopener noreferrer",
		onClick: c,
		onAuxClick: c,
		onPointerEnter: d,
		onFocus: d,
		"aria-label": h("file.open", { file: l(n) }),
		children: u("img", {
			src: a.value || void 0,
			alt: n,
			onLoad: () => o.value = 0,
			onError: () => {
				a.value && (o.value += 1, o.value > 1 ? i() : s(!0));
			}
		})
	});
}
function rs({ seq: e, name: t, model: n }) {
	let r = L(!1), i = () => r.value = !1;
	return u(N, { children: [u(I, {
		bare: !0,
		small: !0,
		iconLabel: h("file.options", { file: l(t) }),
		icon: re,
		"aria-expanded": r.value,
		onClick: () => r.value = !r.value
	}), r.value && u(I, {
		small: !0,
		class: "delete",
		onClick: () => n.files?.remove(e).catch(i),
		children: h("file.sure")
	})] });
}
// src/conversation/timeline/Day.tsx
var is = c(Date.now());
setInterval(() => {
	new Date().getDate() !== new Date(is.value).getDate() && (is.value = Date.now());
}, 3e4);
function as({ at: e }) {
	return u("p", {
		class: "day",
		children: y(e, is.value)
	});
}
// src/conversation/timeline/rows.ts
var X = (e) => `e${e.seq}`;
function os(e, { model: t, describe: n, unread: r }) {
	let i = [], a = new Set(e.flatMap((e) => e.type === "file_gone" ? [e.of] : [])), o;
	for (let s of e) {
		let e = ss(s, t, n, a);
		e && (o && it(o.at, s.at) === 0 || i.push({
			kind: "day",
			key: `d${s.seq}`,
			at: s.at
		}), r !== void 0 && s.seq >= r && (o?.seq ?? 0) < r && i.push({
			kind: "new",
			key: "new"
		}), cs(i.at(-1), e), i.push(e), o = s);
	}
	return i;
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
function us({ model: e, events: n = e.events, Row: r = ds, describe: i = no, whisper: a, author: o, original: s, customer: c, unread: l, pinned: f = 0, id: p, children: g }) {
	let _ = E(null), v = E(!0), y = E(0), b = E(0), S = L(Z), C = !!c, T = d(() => x(() => (e.parties.value, os(C ? m(n.value) : n.value, {
		model: e,
		describe: (t) => i(t, e),
		unread: l
	}))), [
		e,
		n,
		i,
		l,
		C
	]), D = d(() => x(() => e.outbox.value.findLast(({ frame: e }) => e.op === "send")?.n), [e]).value, O = T.value.slice(-S.value - f), k = O.length < T.value.length, A = () => {
		let { current: e } = _;
		e && v.current && !f && (e.scrollTop = e.scrollHeight);
	}, j = () => {
		let { current: e } = _;
		e && k && (b.current = e.scrollHeight - e.scrollTop, S.value += Z);
	};
	return w(() => {
		_.current && b.current && (_.current.scrollTop = _.current.scrollHeight - b.current), b.current = 0;
	}, [S.value]), w(() => {
		D && (v.current = !0);
	}, [D]), w(A), w(() => void dr(), []), t(() => {
		let { current: e } = _;
		if (!e) return;
		let t = new ResizeObserver(A);
		t.observe(e);
		for (let n of e.children) t.observe(n);
		return () => t.disconnect();
	}, [f]), u("section", {
		class: "roll",
		ref: _,
		onScroll: () => {
			let { current: e } = _;
			if (!e) return;
			let t = e.scrollTop < y.current;
			y.current = e.scrollTop;
			let n = e.scrollHeight - e.scrollTop - e.clientHeight < ls;
			v.current = n || v.current && !t, e.scrollTop < ls ? j() : v.current && S.value > Z && (S.value = Z);
		},
		tabIndex: 0,
		role: "group",
		"aria-label": h("talk.messages"),
		children: u("div", {
			class: o ? "flow authored" : "flow",
			children: [
				k && u("button", {
					type: "button",
					class: "button bare earlier",
					onClick: j,
					children: h("talk.earlier")
				}),
				u("div", {
					class: "log",
					id: p,
					role: "log",
					"aria-label": h("talk.messages"),
					"aria-relevant": "additions",
					children: O.map((t) => u(r, {
						row: t,
						model: e,
						whisper: a,
						author: o,
						original: s,
						customer: c
					}, t.key))
				}),
				g
			]
		})
	});
}
function ds({ row: e, model: t, whisper: n, author: r, original: i, customer: a }) {
	switch (e.kind) {
		case "day": return u(as, { at: e.at });
		case "new": return u("p", {
			class: "fresh",
			children: h("talk.new")
		});
		case "line": return u("p", {
			class: `event ${e.event.type}`,
			"data-seq": e.event.seq,
			children: e.text
		});
		case "link": return u(uo, {
			event: e.event,
			model: t
		});
		case "file": return u(ts, {
			event: e.event,
			isGone: e.isGone,
			model: t,
			isStaff: !!n,
			author: r?.(e.event, t),
			whisper: n?.(e, t) ?? null
		});
		case "message": return u(so, {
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
		case "queued": return A("event.queued", { queue: e.queue });
		case "offered": return A("event.offered", { agent: e.agent });
		case "assigned": return A("event.assigned", { agent: e.agent });
		case "concluded": return A("event.concluded", { agent: e.agent });
		case "transferred": return A("event.transferred", { to: Object.values(e.to).join() });
		case "disposition": return A("event.disposition", { code: e.code });
		case "data": return A("event.data", { data: tc(e.set) });
		case "idle_alert": return A("event.idle");
		case "stopped": return A("event.stopped");
		default: return e.type, no(e, t);
	}
}, tc = (e = {}) => Object.entries(e).map(([e, t]) => `${e} = ${l(String(t))}`).join(", "), nc = (e) => A("talk.original", { time: P(e) });
function rc(e, t) {
	let n = t.party(e.by), r = e.by_staff ?? e.by_integration, i = !n && r ? l(r) : Y(n);
	return e.type === "note" ? n || r ? A("event.noteFrom", { name: i }) : A("event.note") : typeof e.audience == "object" ? A("event.toOne", {
		name: i,
		only: Y(t.party(e.audience.only))
	}) : e.audience === "staff" ? A("event.toColleagues", { name: i }) : e.audience === "supervisors" ? A("event.toSupervisors", { name: i }) : null;
}
// src/staff/describeCenter.ts
function ic(e, t) {
	switch (e.type) {
		case "identified": return dc(e, t);
		case "consult_requested": {
			let n = sc(e, t), r = A(`event.invited.${e.mode}`, {
				from: n,
				to: oc(e.target)
			});
			return e.note ? `${r}: ${l(e.note)}` : r;
		}
		case "consult_offered":
		case "consult_offer_ended": return null;
		case "consult_accepted": return cc(e, t)?.mode === "consult" ? A("event.consultBegan", { name: p(e.agent) }) : null;
		case "consult_ended": return tl(e, t);
		case "parked": {
			let t = A(e.on_due === "close" ? "event.parkedToClose" : "event.parked", { due: o(e.due) });
			return e.workbin ? `${t} (${n(e.workbin)})` : t;
		}
		case "unparked": return e.why === "pull" ? null : A(e.why === "message" || e.why === "due" ? `event.unparked.${e.why}` : "event.unparked");
		case "tags_changed": {
			let t = [...e.added.map((e) => `+${_(e)}`), ...e.removed.map((e) => `−${_(e)}`)];
			return A(e.of === "contact" ? "event.contactTags" : "event.tags", { changes: t.join(", ") });
		}
		case "reply_deadline_missed": return A(e.kind === "next_reply" ? "event.missedNextReply" : "event.missedFirstReply");
		case "follow_up_resolved": return e.replied_in ? A("event.followedUp") : A("event.followUpDismissed", { name: sc(e, t) });
		default: return e.type, ac(e, t);
	}
}
function ac(e, t) {
	if (e.type === "assigned" && e.via) return A(e.via === "warm" ? "event.warmTransfer" : "event.taken", { name: p(e.agent) });
	if (e.type === "concluded" && (e.why === "parked" || e.why === "transferred" && lc(e, t)) || e.type === "joined" && uc(e.party, t) || e.type === "left" && uc(t.party(e.party), t)) return null;
}
var oc = (e) => l("agent" in e ? p(e.agent) : f(e.queue));
function sc({ by: e, by_staff: t, by_integration: n }, r) {
	return l(r.party(e)?.nick || (t ? p(t) : n) || A("role.system"));
}
function Q(e, t, n) {
	return e.events.peek().findLast((e) => e.type === t && n(e));
}
var cc = ({ consult: e }, t) => Q(t, "consult_requested", ({ seq: t }) => t === e), lc = ({ seq: e }, t) => Q(t, "assigned", (t) => t.seq === e + 1)?.via !== void 0, uc = (e, t) => e?.audience === "staff" && Q(t, "consult_accepted", ({ agent: t }) => t === e.agent) !== void 0;
function dc(e, t) {
	let n = Q(t, "identified", ({ seq: t }) => t < e.seq);
	return n ? n.contact_id === e.contact_id ? null : A("event.relinked") : A(e.verified ? "event.identifiedVerified" : "event.identified");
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
	return r ? n.mode === "consult" ? A("event.consultEnded", { name: p(r.agent) }) : null : A(el[e.why] ?? "event.invitationCancelled", { name: oc(n.target) });
}
// src/staff/describe.ts
var nl = ({ events: e }) => e.peek().find((e) => e.type === "created")?.service ?? "";
function rl(e, t) {
	switch (e.type) {
		case "queued": return {
			...e,
			queue: f(e.queue)
		};
		case "offered":
		case "assigned":
		case "concluded": return {
			...e,
			agent: p(e.agent)
		};
		case "transferred": {
			let { to: n } = e;
			return "step" in n ? {
				...e,
				to: { step: k(n.step, nl(t)) }
			} : {
				...e,
				to: "agent" in n ? { agent: p(n.agent) } : { queue: f(n.queue) }
			};
		}
		case "disposition": return {
			...e,
			code: tt(e.code)
		};
		default: return e;
	}
}
var il = ["offered", "assigned"], al = (e, t) => {
	let n = ic(e, t);
	return n === void 0 ? e.type === "data" && e.set?.["system.deferred"] ? de(e.set) : il.includes(e.type) ? null : ec(rl(e, t), t) : n;
};
function ol({ by: e, by_staff: t, by_integration: n }, r) {
	let i = r.parties.value.get(e ?? 0), a = i?.role ?? (t ? "agent" : n ? "integration" : "flow"), o = i?.nick || (t ? p(t) : n);
	return [a !== "flow" && (a !== "customer" || at(o)) && o && l(o), A(`role.${a}`)].filter(Boolean).join(" · ");
}
// src/staff/parts/Choose.tsx
var sl = 50;
function $(e, t) {
	let n = M(t).split(/\s+/), r = e.filter(({ label: e, hint: t = "", value: r }) => {
		let i = M(`${e} ${t} ${r}`);
		return n.every((e) => i.includes(e));
	}), [i = ""] = n, a = M(t), o = ({ label: e }) => M(e) === a ? 0 : 1, s = ({ label: e }) => +!M(e).startsWith(i);
	return r.sort((e, t) => o(e) - o(t) || (e.group === t.group ? s(e) - s(t) : 0));
}
var cl = (e, t) => e.find(({ value: e }) => e === t) ?? e.find(({ value: e, label: n }) => [e, n].some((e) => M(e) === M(t)));
function ll({ name: e, label: t, choices: n, text: r, onText: i, hint: a, trouble: o }) {
	let s = O(), c = E(null), l = E(null), d = L(!1), f = L(0), p = L(!1), m = !p.value && cl(n, r) !== void 0, h = $(n, m ? "" : r).slice(0, sl), g = (e) => {
		d.value = e && n.length > 0, f.value = Math.max(0, m ? h.findIndex(({ label: e }) => e === r) : 0);
	}, _ = (e) => e === r ? h[f.value] : $(n, e)[0], v = (e) => {
		e && i(e.label), p.value = !1, d.value = !1;
	};
	return w(() => {
		c.current && c.current.value !== r && (c.current.value = r);
	}, [r]), w(() => {
		let { current: e } = l, { current: t } = c;
		if (!e || !t || (e.togglePopover(d.value), !d.value)) return;
		let n = t.getBoundingClientRect(), r = n.bottom + e.offsetHeight + 8 < innerHeight;
		Object.assign(e.style, {
			left: `${n.left}px`,
			width: `${n.width}px`,
			top: `${r ? n.bottom + 4 : Math.max(8, n.top - e.offsetHeight - 4)}px`
		}), e.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" });
	}), u("div", {
		class: "labelled choose",
		children: [
			u("label", {
				class: "label",
				for: s,
				children: t
			}),
			u("input", {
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
			u("div", {
				id: `${s}-list`,
				ref: l,
				popover: "manual",
				role: "listbox",
				"aria-label": t,
				class: "menu choices",
				children: [h.map((e, t) => u("div", {
					id: `${s}-${t}`,
					role: "option",
					tabIndex: -1,
					"aria-selected": t === f.value,
					"data-value": e.value,
					onPointerDown: (e) => e.preventDefault(),
					onClick: () => v(e),
					children: [u("span", {
						class: "cut",
						dir: "auto",
						children: e.label
					}), u("span", {
						class: "soft small-text cut",
						children: e.hint ?? e.group
					})]
				}, e.value + e.group)), h.length === 0 && u("div", {
					tabIndex: -1,
					class: "soft",
					role: "option",
					"aria-selected": "false",
					"aria-disabled": "true",
					children: A("choose.none")
				})]
			}),
			o && u("p", {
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
	let c = L(""), l = i.filter((e) => !r.includes(e)).map((e) => ({
		value: e,
		label: _(e)
	})), d = o && l.length > 0;
	if (r.length === 0 && !d) return null;
	let f = $(l, c.value).slice(0, ul), p = (e, t) => {
		e && (t.closest("[popover]")?.hidePopover(), c.value = "", o?.({ add: [e] }));
	};
	return u("div", {
		class: "tags",
		role: "group",
		"aria-label": t,
		children: [r.map((t) => u("span", {
			class: "chip",
			children: [_(t), o && u("button", {
				type: "button",
				"aria-label": A("tags.remove", { tag: _(t) }),
				onClick: () => o({ remove: [t] }),
				children: u(e, { size: "small" })
			})]
		}, t)), d && u(ee, {
			...s ? { id: s } : {},
			label: n,
			icon: a,
			worded: !0,
			children: [
				u("input", {
					class: "field",
					"aria-label": A("tags.find"),
					placeholder: A("tags.find"),
					value: c.value,
					onInput: ({ currentTarget: e }) => c.value = e.value,
					onKeyDown: (e) => {
						e.key !== "Enter" || e.isComposing || (e.preventDefault(), p($(l, e.currentTarget.value)[0]?.value, e.currentTarget));
					}
				}),
				f.map(({ value: e, label: t }) => u(I, {
					bare: !0,
					small: !0,
					onClick: ({ currentTarget: t }) => p(e, t),
					children: t
				}, e)),
				f.length === 0 && u("p", {
					class: "soft",
					children: A("choose.none")
				})
			]
		})]
	});
}
// src/staff/record.ts
async function eu(e, t = "") {
	let { events: n } = await rt("GET /v1/records/{session}/transcript", {
		path: { session: e },
		query: { through: t },
		timeoutMs: 6e4
	}), r = new ne({
		session: e,
		store: new j("sessionStorage", "holdfast.past."),
		isMe: (e) => e.agent === ie.peek()?.agent,
		token: () => ie.peek()?.token ?? "",
		through: t,
		transmit: () => {},
		reconnect: () => {}
	});
	for (let e of n) r.receive({ event: e });
	return r;
}
export { dr as C, ut as D, rn as E, R as O, ri as S, sn as T, la as _, cl as a, G as b, oc as c, us as d, ds as f, da as g, Y as h, $ as i, ct as k, nc as l, ro as m, dl as n, ol as o, ts as p, ll as r, al as s, eu as t, rc as u, aa as v, ni as w, ti as x, ra as y };
