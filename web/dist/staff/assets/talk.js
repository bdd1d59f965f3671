import { $n as e, C as t, D as n, E as r, Fn as i, Ft as a, Ht as o, Jn as s, Kn as c, Kt as l, Ln as u, O as d, Ot as f, Pn as p, Q as m, Qn as h, Qt as g, Rn as _, Sn as v, Sr as y, St as b, Tr as x, V as S, Vn as C, W as ee, Wn as te, X as w, Z as T, Zn as E, Zt as D, _r as O, bt as k, cn as ne, ct as re, dr as ie, dt as ae, fn as oe, fr as se, gn as ce, ht as le, ir as A, kn as ue, lt as de, mn as et, mr as j, pn as M, pr as tt, rt as nt, sn as rt, sr as N, st as it, tr as P, ut as at, vr as F, x as I, xr as L, yr as ot, yt as st } from "./shared.js";
// src/conversation/content/answers.ts
function ct({ type: e, items: t }) {
	return (e === "cards" ? t.flatMap(({ actions: e = [] }) => e.filter(({ url: e }) => !e)) : t).map(({ id: e = "", title: t = "" }) => ({
		id: e,
		title: t
	}));
}
function lt(e, { picked: t = [], values: n = {} }) {
	let r = ct(e).filter(({ id: e }) => t.includes(e)), i = e.items.filter(({ id: e }) => e && n[e]);
	return [...r.length ? [r.map(({ title: e }) => e).join(", ")] : [], ...i.map(({ id: e = "", title: t = "" }) => `${t}: ${n[e]}`)].join("\n");
}
var ut = (e) => e.map((e, t) => `${t + 1} ${e}`).join("\n");
function R(e, { items: t }) {
	let n = new Set(t.map(({ title: e }) => e?.trim().toLowerCase()).filter(Boolean)), r = e.split("\n"), i = (e) => {
		let t = e.trim().toLowerCase();
		return !t || n.has(t) || n.has(t.replace(/^(\d+|[-*•])[.):]?\s*/, ""));
	}, a = r.findLastIndex((e) => !i(e));
	return a < 0 ? e : r.slice(0, a + 1).join("\n");
}
function dt(e, t) {
	let n = [];
	for (let r of e) {
		let e = t(r), i = n.at(-1);
		i?.[0] === e ? i[1].push(r) : n.push([e, [r]]);
	}
	return n;
}
// src/conversation/composer/keys.ts
function en(e) {
	return e.key === "Enter" && !e.shiftKey && !e.isComposing && e.keyCode !== 229;
}
// src/conversation/composer/typing.ts
var tn = 1e3, nn = 5e3, rn = class {
	constructor(e) {
		this.sentAt = -1e3, this.isOn = !1, this.notify = e;
	}
	typed(e) {
		if (!e) return this.stop();
		clearTimeout(this.idleTimer), clearTimeout(this.sendTimer), this.idleTimer = setTimeout(() => this.stop(), nn), this.sendTimer = setTimeout(() => this.send(e), Math.max(0, this.sentAt + tn - performance.now()));
	}
	stop() {
		clearTimeout(this.idleTimer), clearTimeout(this.sendTimer), this.isOn && (this.isOn = !1, this.sentAt = -1e3, this.notify(!1, ""));
	}
	send(e) {
		this.isOn = !0, this.sentAt = performance.now(), this.notify(!0, e);
	}
}, an = typeof CSS < "u" && CSS.supports?.("field-sizing", "content");
function on(e) {
	let { draft: t, onSend: n, onTyping: r, onKey: i, before: a, after: o, focus: s } = e, c = O(null), u = O(r);
	u.current = r;
	let d = j(() => new rn((e, t) => u.current?.(e, t)), []), f = t.value;
	F(() => {
		let { current: e } = c;
		e && (e.value !== f && (e.value = f), an || (e.style.height = "auto", e.style.height = `${e.scrollHeight}px`));
	}, [f]), L(() => (s && !document.activeElement?.closest("[popover]") && c.current?.focus(), () => d.stop()), []);
	let p = () => {
		let e = c.current?.value.trimEnd() ?? "";
		e.trim() && (t.value = "", d.stop(), n(e), c.current?.focus());
	};
	return D("form", {
		id: e.formId,
		class: `composer ${e.class ?? ""}`,
		onSubmit: (e) => {
			e.preventDefault(), p();
		},
		children: [
			a,
			D("textarea", {
				ref: c,
				id: e.id,
				name: e.name ?? "text",
				rows: 1,
				disabled: e.disabled,
				dir: "auto",
				"aria-label": e.label ?? P("write.label"),
				placeholder: e.hint ?? P("write.hint"),
				enterkeyhint: "send",
				...e.list ? {
					"aria-autocomplete": "list",
					"aria-controls": e.list.id,
					"aria-activedescendant": e.list.row
				} : {},
				onInput: ({ currentTarget: e }) => {
					t.value = e.value, d.typed(e.value);
				},
				onKeyDown: (e) => {
					!i?.(e) && en(e) && (e.preventDefault(), p());
				}
			}),
			o ?? D(T, {
				type: "submit",
				primary: !0,
				iconLabel: P("write.send"),
				icon: l,
				class: "send"
			})
		]
	});
}
// src/conversation/composer/draft.ts
var sn = new Map(), cn = new ue("sessionStorage", "holdfast.tab.");
function ln(e, t) {
	let n = e.prefix + t, r = sn.get(n);
	if (r) return r;
	let i = tt(cn.get(n) ?? e.get(t) ?? "");
	return se(() => {
		cn.set(n, i.value), i.value ? e.set(t, i.value) : e.remove(t);
	}), sn.set(n, i), i;
}
// src/conversation/text/links.ts
var un = String.raw`(?:https?://|www\.)[\p{L}\p{M}\p{N}!#-;=?-_{-~]+`, z = String.raw`\p{sc=Latin}\d`, dn = `[${z}-]{1,63}`, er = String.raw`[${z}][${z}._%+'-]{0,63}@(?:${dn}\.){1,8}\p{sc=Latin}{2,24}`, B = RegExp(`(${un})|${er}`, "giu"), tr = String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}]`, nr = new RegExp(String.raw`[a-z\d]/?を|[a-z\d][.,:;!?)]?${tr}`, "iu"), rr = 200, ir = {
	")": "(",
	"]": "[",
	"}": "{"
};
function ar(e) {
	let t = nr.exec(e), n = t ? t.index + t[0].replace(/[^!-~]+$/, "").length : e.length, r = e.search(/[,;|](?:https?:\/\/|www\.)/i);
	r >= 0 && (n = Math.min(n, r));
	let i = [];
	for (let t = 0; t < n; t += 1) {
		let r = e.charAt(t);
		"([{".includes(r) ? i.push({
			bracket: r,
			at: t
		}) : ir[r] && i.pop()?.bracket !== ir[r] && (n = t);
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
var or = /(?:[\p{L}\p{M}\p{N}-]{1,63}\.){1,8}\p{L}[\p{L}\p{M}\p{N}-]{1,62}|\d{1,3}(?:\.\d{1,3}){3}/gu, sr = /^[^.]+\.(?:pdf|docx?|xlsx?|pptx?|csv|txt|html?|php|json|js|png|jpe?g|gif)$/, H = (e) => new URL(V(e) ?? "about:blank").hostname.replace(/^www\./, "");
function cr(e, t) {
	let { protocol: n, pathname: r } = new URL(t), i = n === "mailto:", a = e.normalize("NFKC").replace(/\p{Cf}/gu, "").toLowerCase(), o = r.toLowerCase();
	if (i && a.match(new RegExp(er, "gu"))?.some((e) => e !== o)) return !0;
	let s = H(i ? `https://${o.split("@").at(-1)}` : t);
	return !i && lr(a).some((e) => typeof e != "string" && H(e.href) !== s) ? !0 : ((i ? a.replaceAll(o, " ") : a).replace(/(\.\p{L}{2,24})\/\S*/gu, "$1").match(or) ?? []).some((e) => !sr.test(e) && !`.${s}`.endsWith(`.${H(`https://${e}`)}`));
}
function lr(e) {
	let t = [], n = 0;
	B.lastIndex = 0;
	for (let r = 0; r < rr; r += 1) {
		let r = B.exec(e);
		if (!r) break;
		let i = r[1] ? ar(r[1]) : r[0], a = /^www/i.test(r[1] ?? "") && (/\w/.test(e.charAt(r.index - 1)) || !/\..+\../.test(i)) ? null : V(r[1] ? i : `mailto:${i.replaceAll("%", "%25")}`);
		a && (t.push(e.slice(n, r.index), {
			text: i,
			href: a
		}), n = r.index + i.length, B.lastIndex = n);
	}
	return [...t, e.slice(n)].filter(Boolean);
}
// src/conversation/text/Text.tsx
var U = tt(null), ur = 8, dr;
async function ei() {
	for (let e = 0; e < ur && !U.peek(); e += 1) {
		let t = new URL(`assets/markdown.js${e ? `?retry=${Date.now()}` : ""}`, i).href;
		try {
			U.value = await import(t);
		} catch {
			await u(p(e));
		}
	}
	dr = void 0;
}
function ti() {
	return U.peek() ? Promise.resolve() : dr ??= ei();
}
function W({ href: e, dir: t, children: n }) {
	return D("a", {
		href: e,
		title: e,
		dir: t,
		target: "_blank",
		rel: "noopener noreferrer nofollow",
		children: n
	});
}
function G({ text: e }) {
	let t = j(() => lr(e), [e]);
	return D(y, { children: t.map((e, t) => typeof e == "string" ? e : D(W, {
		href: e.href,
		dir: "ltr",
		children: e.text
	}, t)) });
}
function ni(e, t = !1) {
	if (typeof e == "string") return t ? e : D(G, { text: e });
	let { tag: n, children: r, value: i } = e, a = n === "a" && !t ? V(e.href ?? "") : null;
	if (n === "hr") return D("hr", {});
	if (a && cr(K(e), a)) {
		let t = D(W, {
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
	let o = r.map((e) => ni(e, t || a !== null));
	return a ? D(W, {
		href: a,
		children: o
	}) : n === "a" ? t || !e.href || e.href === K(e) ? o : [o, ` (${e.href})`] : x(n, n === "code" || n === "pre" ? { dir: "ltr" } : { value: i }, o);
}
function ri({ text: e, markdown: t }) {
	let n = t ? U.value?.parse : void 0, r = j(() => n?.(e)?.map((e) => ni(e)) ?? D(G, { text: e }), [e, n]);
	return D("div", {
		class: "text",
		dir: "auto",
		children: r
	});
}
var K = (e) => typeof e == "string" ? e : e.children.map(K).join("") + ([
	"p",
	"li",
	"pre"
].includes(e.tag) ? " " : ""), ii = (e) => U.value?.parse(e)?.map(K).join("").trim() ?? e, ai = (e, t) => U.value?.toMarkup?.(e, t) ?? e;
// src/conversation/content/Choices.tsx
function oi({ content: e, given: t, pick: n }) {
	let { type: r, items: i, multiple: o, button: s } = e, c = dt(i, ({ section: e = "" }) => e), l = (e) => c.map(([t, n]) => D("div", {
		class: `picks ${r}`,
		...t ? {
			role: "group",
			"aria-label": t
		} : {},
		children: [t && D("b", {
			class: "section",
			children: t
		}), n.map(e)]
	}, t));
	return n ? o ? D("form", {
		class: "rich",
		onSubmit: (e) => {
			e.preventDefault();
			let t = new FormData(e.currentTarget).getAll("picked").map(String);
			t.length && J(() => n({ picked: t }))(e);
		},
		children: [l((e) => D("label", {
			class: "reply",
			children: [D("input", {
				type: "checkbox",
				name: "picked",
				value: e.id
			}), D(si, { item: e })]
		}, e.id)), D(T, {
			type: "submit",
			primary: !0,
			children: s || P("write.send")
		})]
	}) : D("div", {
		class: "rich",
		children: l((e) => D("button", {
			type: "button",
			class: "reply",
			onClick: J(() => n({ picked: [e.id ?? ""] })),
			children: [D(si, { item: e }), D(a, { mirror: !0 })]
		}, e.id))
	}) : D(y, { children: l((e) => D(q, {
		item: e,
		isPicked: !!t?.picked?.includes(e.id ?? "")
	}, e.id)) });
}
var si = ({ item: { title: e, text: t } }) => D("span", {
	class: "grow",
	dir: "auto",
	children: [D("b", { children: e }), t && D("span", {
		class: "soft",
		children: t
	})]
});
function q({ item: e, isPicked: t }) {
	return D("span", {
		class: `reply ${t ? "picked" : ""}`,
		dir: "auto",
		title: e.text,
		children: [t && D(it, { size: "small" }), e.title]
	});
}
var J = (e) => ({ currentTarget: t }) => {
	let n = t instanceof Element ? t.closest(".roll") : null;
	e(), n?.focus({ preventScroll: !0 });
};
// src/conversation/content/Links.tsx
function ci({ content: e, pictures: t }) {
	return D("div", {
		class: "rich",
		children: e.items.map(({ title: n, text: r, image: i, url: a, file: o }, s) => D("div", {
			class: "slide",
			children: [
				t && D(ea, { url: i ?? (e.type === "media" ? a : void 0) }),
				a ? D(di, {
					url: a,
					title: n || ui(a)
				}) : D(li, {
					title: n,
					file: o
				}),
				r && D("span", {
					class: "soft",
					dir: "auto",
					children: D(G, { text: r })
				})
			]
		}, s))
	});
}
var li = ({ title: e, file: t }) => D("span", {
	class: "row",
	"data-file": t,
	children: [D(k, {}), D("b", {
		dir: "auto",
		children: e
	})]
}), ui = (e) => {
	let t = V(e);
	return t ? new URL(t).host : e;
};
function di({ url: e, title: t }) {
	return /^https:\/\//i.test(e) ? D("a", {
		class: "reply",
		href: e,
		target: "_blank",
		rel: "noopener noreferrer nofollow",
		title: e,
		children: [
			D(b, { size: "small" }),
			D("span", {
				class: "grow",
				dir: "auto",
				children: t
			}),
			D(a, { mirror: !0 })
		]
	}) : D("span", {
		dir: "auto",
		children: t
	});
}
function ea({ url: e }) {
	return !e || !/^https:\/\//i.test(e) ? null : D("img", {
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
}, ra = ({ at: e = "", minutes: t }) => t ? `${E(e)} – ${E(Date.parse(e) + t * 6e4)}` : E(e), ia = {
	quick_replies: oi,
	list: oi,
	time: function({ content: e, given: t, pick: n }) {
		return D("div", {
			class: "rich",
			children: dt(e.items, ({ at: e = "" }) => te(e)).map(([e, r]) => D("div", {
				class: "picks times",
				role: "group",
				"aria-label": e,
				children: [D("b", {
					class: "section",
					children: e
				}), r.map((e) => n ? D("button", {
					type: "button",
					class: "reply",
					title: s(e.at ?? ""),
					onClick: J(() => n({ picked: [e.id ?? ""] })),
					children: ra(e)
				}, e.id) : D(q, {
					item: { title: ra(e) },
					isPicked: !!t?.picked?.includes(e.id ?? "")
				}, e.id))]
			}, e))
		});
	},
	cards: 
	// src/conversation/content/Cards.tsx
	function({ content: e, given: t, pick: n, pictures: r }) {
		return D("ul", {
			class: "deck",
			children: e.items.map(({ title: e, text: i, image: a, actions: o = [] }, s) => D("li", {
				class: "slide",
				children: [
					r && D(ea, { url: a }),
					D("b", {
						dir: "auto",
						children: e
					}),
					i && D("span", {
						class: "soft",
						dir: "auto",
						children: D(G, { text: i })
					}),
					o.map(({ id: e = "", title: r = "", url: i }) => i ? D(di, {
						url: i,
						title: r
					}, r) : n ? D("button", {
						type: "button",
						class: "reply",
						onClick: J(() => n({ picked: [e] })),
						children: r
					}, e) : D(q, {
						item: { title: r },
						isPicked: !!t?.picked?.includes(e)
					}, e))
				]
			}, s))
		});
	},
	form: function({ content: e, given: t, pick: n }) {
		let { items: r, button: i } = e;
		return n ? D("form", {
			class: "rich slide",
			onSubmit: (e) => {
				e.preventDefault();
				let t = [...new FormData(e.currentTarget)].map(([e, t]) => [e, String(t).trim()]), r = Object.fromEntries(t.filter(([, e]) => e));
				Object.keys(r).length && J(() => n({ values: r }))(e);
			},
			children: [r.map(({ id: e = "", title: t, text: n, input: r = "text", required: i = !1, choices: a }) => D(m, {
				name: e,
				label: t,
				hint: n ?? (i ? void 0 : P("form.optional")),
				required: i,
				type: ta[r] ?? "text",
				inputMode: r === "number" ? "decimal" : void 0,
				autocomplete: na[r] ?? "on",
				choices: r === "choice" ? a?.map((e) => ({
					value: e,
					label: e
				})) : void 0,
				emptyLabel: P("form.choose")
			}, e)), D(T, {
				type: "submit",
				primary: !0,
				children: i || P("write.send")
			})]
		}) : D("dl", {
			class: "filled",
			children: r.map(({ id: e = "", title: n }) => D("div", { children: [D("dt", {
				dir: "auto",
				children: n
			}), D("dd", {
				dir: "auto",
				children: t?.values?.[e] ?? "…"
			})] }, e))
		});
	},
	link: ci,
	media: ci
};
function aa({ content: e, given: t, pick: n, pictures: r = !1 }) {
	let i = ia[e.type];
	return i ? D(i, {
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
	if (!n) return D(aa, {
		content: r,
		given: o
	});
	let s = n === "over" || !!o || r.type === "quick_replies" && t.hasSentSince(i);
	return s && ![
		"cards",
		"link",
		"media"
	].includes(r.type) ? null : D(aa, {
		content: r,
		given: o,
		pick: s ? void 0 : (e) => n(lt(r, e), {
			to: i,
			...e
		}),
		pictures: !0
	});
}
// src/conversation/files/Attach.tsx
function sa({ model: e, audience: t = "all", low: n = !1 }) {
	let { files: r } = e, i = O(null), a = !!r?.limits.value?.allowed, o = O(t);
	return o.current = t, L(() => void r?.loadLimits(), [r]), L(() => {
		let e = i.current?.closest("section");
		if (r && e && a) return la(e, (e) => r.add(e, o.current));
	}, [r, a]), !r || !a ? null : D(y, { children: [D("input", {
		ref: i,
		type: "file",
		hidden: !0,
		multiple: !0,
		accept: r.limits.value?.types.join(","),
		onChange: ({ currentTarget: e }) => {
			r.add(e.files ?? [], t), e.value = "";
		}
	}), D(T, {
		bare: !0,
		small: n,
		class: "attach",
		iconLabel: P("file.send"),
		icon: de,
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
	return t?.uploads.value.length ? D("div", {
		class: "pending files",
		role: "group",
		"aria-label": P("file.pending"),
		children: t.uploads.value.map((t) => D(eo, {
			upload: t,
			model: e
		}, t.id))
	}) : null;
}
function eo({ upload: { id: t, file: n, sent: r, audience: i, error: a }, model: o }) {
	let s = A(n.name), c = () => o.files?.cancel(t);
	return D("div", {
		class: `message mine last ${a ? "refused" : "sending"} ${i === "all" ? "" : "hushed"}`,
		children: [D("div", {
			class: "what file",
			children: [
				D(k, { size: "large" }),
				D("span", {
					class: "cut grow",
					dir: "auto",
					children: n.name
				}),
				!a && D(T, {
					bare: !0,
					small: !0,
					class: "drop",
					iconLabel: P("file.cancel", { file: s }),
					icon: ae,
					onClick: c
				}),
				!a && D("progress", {
					max: n.size || 1,
					value: r,
					"aria-label": P("file.progress", { file: s })
				})
			]
		}), a ? D("div", {
			class: "why",
			role: "alert",
			children: [
				D("p", { children: h(a) }),
				!ua.includes(a.status ?? 0) && D(T, {
					onClick: () => o.files?.retry(t),
					children: P("file.again")
				}),
				D(T, {
					bare: !0,
					onClick: c,
					children: P("talk.throwAway")
				})
			]
		}) : D("span", {
			class: "at",
			children: n.size > 0 && P("file.sent", {
				sent: e(r),
				all: e(n.size)
			})
		})]
	});
}
// src/conversation/Pending.tsx
function to({ model: e, onEdit: t, explain: n = h, describeWrite: r = () => "", actions: i, id: a }) {
	let o = e.outbox.value.filter(({ frame: e, state: t }) => e.op === "send" || t === "refused" && e.kind !== "read");
	return D("div", {
		class: "pending",
		id: a,
		role: "group",
		"aria-label": P("talk.pending"),
		children: o.map((a) => {
			let o = a.frame.text ?? r(a), s = a.state === "refused";
			return D("div", {
				class: `message mine last ${a.state}`,
				"data-id": a.frame.id,
				children: [
					D("div", {
						class: "what",
						...s ? { tabIndex: 0 } : {},
						children: D("p", {
							class: "text",
							dir: "auto",
							children: D(G, { text: a.frame.content ? R(o, a.frame.content) : o })
						})
					}),
					s ? D(no, {
						entry: a,
						reason: n(a.refusal ?? {}, a),
						model: e,
						onEdit: t
					}) : D("span", {
						class: "at state",
						children: [D(at, { size: "small" }), P("talk.sending")]
					}),
					i?.(a)
				]
			}, a.frame.id);
		})
	});
}
function no({ entry: e, reason: t, model: n, onEdit: r }) {
	return D("div", {
		class: "why",
		role: "alert",
		children: [
			D("p", { children: t }),
			e.frame.text !== void 0 && D(T, {
				class: "take-back",
				onClick: () => r(n.withdraw(e), e),
				children: P("talk.takeBack")
			}),
			D(T, {
				bare: !0,
				class: "throw-away",
				onClick: () => n.withdraw(e),
				children: P("talk.throwAway")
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
	return A(e?.nick || P("talk.someone"));
}
var io = (e, t) => {
	let n = (e, n) => {
		let r = t.party(n);
		return t.isMine(n) || !r || r.role === "flow" ? null : P(e, { name: Y(r) });
	};
	switch (e.type) {
		case "joined": return n("talk.joined", e.party.party);
		case "left": return e.reason === "closed" ? null : n("talk.left", e.party);
		case "away": return n("talk.away", e.party);
		case "back": return n("talk.back", e.party);
		case "message_deleted": return P("talk.retracted");
		case "closed": return P(ro[e.why] ?? "talk.ended");
		case "notice": return e.kind === "nick" ? P("talk.renamed", { name: A(e.nick) }) : e.kind === "file" ? P("talk.file", {
			name: Y(t.party(e.by)),
			file: A(e.name)
		}) : (e.kind, null);
		default: return e.type, null;
	}
};
// src/conversation/TypingIndicator.tsx
function ao({ model: e }) {
	return D("div", {
		class: "writing",
		children: [...e.typists.value].map(([t, n]) => {
			let r = e.parties.value.get(t);
			return D("div", {
				class: "message theirs last",
				children: [D(w, {
					name: r?.nick ?? "",
					highlighted: r?.role !== "customer"
				}), D("div", {
					class: "what",
					children: [D("span", {
						class: "unseen",
						children: P("talk.typing", { name: Y(r) })
					}), n ? D("span", {
						class: "preview",
						dir: "auto",
						children: n
					}) : D("span", {
						class: "dots",
						"aria-hidden": "true",
						children: [
							D("i", {}),
							D("i", {}),
							D("i", {})
						]
					})]
				})]
			}, t);
		})
	});
}
// src/conversation/timeline/Author.tsx
function oo({ label: e, by: t, model: n }) {
	return e ? D("p", {
		class: "author",
		children: e
	}) : D("span", {
		class: "unseen",
		children: [n.isMine(t) ? P("talk.you") : Y(n.parties.value.get(t ?? 0)), ": "]
	});
}
// src/conversation/timeline/Message.tsx
function so({ event: e, model: t, original: n, shown: r = e.text }) {
	let i = n && t.originals.value.get(e.seq), a = t.party(e.by)?.role, o = e.by === void 0 || a !== void 0 && a !== "customer";
	return D(y, { children: [D(ri, {
		text: i ? i.text : r || (e.type === "message" && e.email ? "…" : ""),
		markdown: o
	}), i && D("p", {
		class: "original",
		children: n(i.until)
	})] });
}
var co = ({ at: e }) => D("time", {
	dateTime: e,
	title: s(e),
	children: E(e)
});
function lo({ row: e, model: t, customer: n, whisper: r, author: i, original: a }) {
	let { event: o, mine: s, last: c } = e;
	if (r !== null) return D(es, {
		event: o,
		to: r,
		model: t,
		original: a
	});
	let l = t.parties.value.get(o.by ?? 0), u = o.type === "message" ? o.content : void 0, d = o.type === "message" && D(oa, {
		event: o,
		model: t,
		customer: n
	}), f = !l || l.role === "bot" || l.role === "flow", p = s ? "mine" : `theirs ${!l || l.role === "flow" ? "system" : l.role}`;
	return D("div", {
		class: `message ${p} ${c ? "last" : ""}`,
		"data-seq": o.seq,
		"data-id": o.id,
		children: [
			!s && (c ? D(w, {
				name: l?.nick ?? "",
				highlighted: !f,
				...f ? { icon: nt } : {}
			}) : D("span", { class: "face none" })),
			D("div", {
				class: "what",
				children: [
					D(oo, {
						label: i,
						by: o.by,
						model: t
					}),
					D(so, {
						event: o,
						model: t,
						original: a,
						shown: u ? R(o.text, u) : S(o)
					}),
					!n && d
				]
			}),
			n && d,
			D("span", {
				class: "at",
				children: [s && D(uo, {
					seq: o.seq,
					model: t
				}), D(co, { at: o.at })]
			})
		]
	});
}
function uo({ seq: e, model: t }) {
	let n = t.read.value >= e;
	return D(y, { children: [D(n ? re : it, { size: "small" }), D("span", {
		class: "mark",
		children: P(n ? "talk.read" : "talk.sent")
	})] });
}
function es({ event: e, to: t, ...n }) {
	return D("div", {
		class: `message whisper ${e.type}`,
		"data-seq": e.seq,
		"data-id": e.id,
		children: [
			D(st, {}),
			D("div", {
				class: "what",
				children: [D("b", { children: t }), D(so, {
					event: e,
					...n
				})]
			}),
			D("span", {
				class: "at",
				children: D(co, { at: e.at })
			})
		]
	});
}
function ts({ event: e, model: t }) {
	let { url: n } = e;
	return D("p", {
		class: "event",
		"data-seq": e.seq,
		children: [
			P("talk.shared", { name: t.isMine(e.by) ? P("talk.you") : Y(t.parties.value.get(e.by ?? 0)) }),
			" ",
			/^https?:\/\//i.test(n) ? D("a", {
				href: n,
				target: "_blank",
				rel: "noopener noreferrer nofollow",
				dir: "auto",
				children: n
			}) : D("span", {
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
function rs({ event: t, model: n, isGone: r, whisper: i, author: a, isStaff: o, children: c }) {
	let { name: l, bytes: u, mime: d, seq: f, by: p, at: m } = t, h = n.isMine(p), g = N(!1), _ = () => n.files?.link(f, !0).then(({ url: e }) => {
		g.value = !1, location.assign(`${e}?download=1`);
	}, () => g.value = !0), v = ns.includes(d) && !!n.files && !g.value;
	return D("div", {
		class: `message shared last ${i ? "whisper" : h ? "mine" : `theirs ${n.party(p)?.role ?? ""}`}`,
		"data-seq": f,
		"data-id": t.id,
		children: [
			i && D(st, {}),
			!i && !h && D(w, {
				name: n.party(p)?.nick ?? "",
				highlighted: !0
			}),
			D("div", {
				class: `what ${v && !r ? "picture" : "file"}`,
				children: [
					i ? D("b", { children: i }) : D(oo, {
						label: a,
						by: p,
						model: n
					}),
					r ? D("p", {
						class: "soft",
						children: P("file.gone", { file: A(l) })
					}) : v ? D(is, {
						seq: f,
						name: l,
						model: n,
						onError: () => g.value = !0
					}) : D("button", {
						type: "button",
						class: "open",
						onClick: _,
						disabled: !n.files,
						children: [
							D(k, { size: "large" }),
							D("span", {
								class: "cut",
								dir: "auto",
								children: l
							}),
							D("span", {
								class: "soft",
								children: e(u)
							}),
							n.files && D(le, {}),
							n.files && D("span", {
								class: "unseen",
								children: P("file.save")
							})
						]
					}),
					c,
					g.value && !r && D("p", {
						class: "trouble",
						children: P("file.trouble")
					})
				]
			}),
			D("span", {
				class: "at",
				children: [
					h && !i && !r && D(uo, {
						seq: f,
						model: n
					}),
					D("time", {
						dateTime: m,
						title: s(m),
						children: E(m)
					}),
					!r && n.files?.through === "" && (h || o) && D(as, {
						seq: f,
						name: l,
						model: n
					})
				]
			})
		]
	});
}
function is({ seq: e, name: t, model: n, onError: r }) {
	let i = N(""), a = N(0), o = (t) => n.files?.link(e, t).then((e) => i.value = e.url, r);
	L(() => void o(!1), [e]);
	let s = (t) => {
		if (t.button > 1) return;
		t.preventDefault();
		let i = window.open("about:blank");
		i && (i.opener = null), n.files?.link(e, !0).then((e) => i ? i.location.replace(e.url) : location.assign(`${e.url}?download=1`), () => {
			i?.close(), r();
		});
	}, c = () => n.files?.link(e).then((e) => i.value = e.url, () => {});
	return D("a", {
		href: i.value || void 0,
		target: "_blank",
		rel: "noopener noreferrer",
		onClick: s,
		onAuxClick: s,
		onPointerEnter: c,
		onFocus: c,
		"aria-label": P("file.open", { file: A(t) }),
		children: D("img", {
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
	let r = N(!1), i = () => r.value = !1;
	return D(y, { children: [D(T, {
		bare: !0,
		small: !0,
		iconLabel: P("file.options", { file: A(t) }),
		icon: f,
		"aria-expanded": r.value,
		onClick: () => r.value = !r.value
	}), r.value && D(T, {
		small: !0,
		class: "delete",
		onClick: () => n.files?.remove(e).catch(i),
		children: P("file.sure")
	})] });
}
// src/conversation/timeline/Day.tsx
var os = tt(Date.now());
setInterval(() => {
	new Date().getDate() !== new Date(os.value).getDate() && (os.value = Date.now());
}, 3e4);
function ss({ at: e }) {
	return D("p", {
		class: "day",
		children: te(e, os.value)
	});
}
// src/conversation/timeline/rows.ts
var X = (e) => `e${e.seq}`;
function cs(e, { model: t, describe: n, unread: r }) {
	let i = [], a = new Set(e.flatMap((e) => e.type === "file_gone" ? [e.of] : [])), o;
	for (let s of e) {
		let e = ls(s, t, n, a);
		e && (o && c(o.at, s.at) === 0 || i.push({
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
function ec({ model: e, events: t = e.events, Row: n = tc, describe: r = io, whisper: i, author: a, original: o, customer: s, unread: c, pinned: l = 0, id: u, children: d }) {
	let f = O(null), p = O(!0), m = O(0), h = O(0), g = N(Z), _ = !!s, v = j(() => ie(() => (e.parties.value, cs(_ ? ee(t.value) : t.value, {
		model: e,
		describe: (t) => r(t, e),
		unread: c
	}))), [
		e,
		t,
		r,
		c,
		_
	]), y = j(() => ie(() => e.outbox.value.findLast(({ frame: e }) => e.op === "send")?.n), [e]).value, b = v.value.slice(-g.value - l), x = b.length < v.value.length, S = () => {
		let { current: e } = f;
		e && p.current && !l && (e.scrollTop = e.scrollHeight);
	}, C = () => {
		let { current: e } = f;
		e && x && (h.current = e.scrollHeight - e.scrollTop, g.value += Z);
	};
	return F(() => {
		f.current && h.current && (f.current.scrollTop = f.current.scrollHeight - h.current), h.current = 0;
	}, [g.value]), F(() => {
		y && (p.current = !0);
	}, [y]), F(S), F(() => void ti(), []), L(() => {
		let { current: e } = f;
		if (!e) return;
		let t = new ResizeObserver(S);
		t.observe(e);
		for (let n of e.children) t.observe(n);
		return () => t.disconnect();
	}, [l]), D("section", {
		class: "roll",
		ref: f,
		onScroll: () => {
			let { current: e } = f;
			if (!e) return;
			let t = e.scrollTop < m.current;
			m.current = e.scrollTop;
			let n = e.scrollHeight - e.scrollTop - e.clientHeight < ds;
			p.current = n || p.current && !t, e.scrollTop < ds ? C() : p.current && g.value > Z && (g.value = Z);
		},
		tabIndex: 0,
		role: "group",
		"aria-label": P("talk.messages"),
		children: D("div", {
			class: a ? "flow authored" : "flow",
			children: [
				x && D("button", {
					type: "button",
					class: "button bare earlier",
					onClick: C,
					children: P("talk.earlier")
				}),
				D("div", {
					class: "log",
					id: u,
					role: "log",
					"aria-label": P("talk.messages"),
					"aria-relevant": "additions",
					children: b.map((t) => D(n, {
						row: t,
						model: e,
						whisper: i,
						author: a,
						original: o,
						customer: s
					}, t.key))
				}),
				d
			]
		})
	});
}
function tc({ row: e, model: t, whisper: n, author: r, original: i, customer: a }) {
	switch (e.kind) {
		case "day": return D(ss, { at: e.at });
		case "new": return D("p", {
			class: "fresh",
			children: P("talk.new")
		});
		case "line": return D("p", {
			class: `event ${e.event.type}`,
			"data-seq": e.event.seq,
			children: e.text
		});
		case "link": return D(ts, {
			event: e.event,
			model: t
		});
		case "file": return D(rs, {
			event: e.event,
			isGone: e.isGone,
			model: t,
			isStaff: !!n,
			author: r?.(e.event, t),
			whisper: n?.(e, t) ?? null
		});
		case "message": return D(lo, {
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
		case "queued": return C("event.queued", { queue: e.queue });
		case "offered": return C("event.offered", { agent: e.agent });
		case "assigned": return C("event.assigned", { agent: e.agent });
		case "concluded": return C("event.concluded", { agent: e.agent });
		case "transferred": return C("event.transferred", { to: Object.values(e.to).join() });
		case "disposition": return C("event.disposition", { code: e.code });
		case "data": return C("event.data", { data: rc(e.set) });
		case "idle_alert": return C("event.idle");
		case "stopped": return C("event.stopped");
		default: return e.type, io(e, t);
	}
}, rc = (e = {}) => Object.entries(e).map(([e, t]) => `${function(e) {
	let t = _(e.replace(/^(customer|system)\./, "").replace(/[.-]/g, " "));
	return e.startsWith("customer.") ? C("event.customerData", { name: A(t) }) : t;
}(e)} = ${A(String(t))}`).join(", "), ic = (e) => C("talk.original", { time: E(e) });
function ac(e, t) {
	let n = t.party(e.by), r = e.by_staff ?? e.by_integration, i = !n && r ? A(r) : Y(n);
	return e.type === "note" ? n || r ? C("event.noteFrom", { name: i }) : C("event.note") : typeof e.audience == "object" ? C("event.toOne", {
		name: i,
		only: Y(t.party(e.audience.only))
	}) : e.audience === "staff" ? C("event.toColleagues", { name: i }) : e.audience === "supervisors" ? C("event.toSupervisors", { name: i }) : null;
}
// src/staff/describeCenter.ts
function oc(e, t) {
	switch (e.type) {
		case "identified": return tl(e, t);
		case "consult_requested": {
			let n = lc(e, t), r = C(`event.invited.${e.mode}`, {
				from: n,
				to: cc(e.target)
			});
			return e.note ? `${r}: ${A(e.note)}` : r;
		}
		case "consult_offered":
		case "consult_offer_ended": return null;
		case "consult_accepted": return uc(e, t)?.mode === "consult" ? C("event.consultBegan", { name: g(e.agent) }) : null;
		case "consult_ended": return rl(e, t);
		case "parked": {
			let t = C(e.on_due === "close" ? "event.parkedToClose" : "event.parked", { due: s(e.due) });
			return e.workbin ? `${t} (${et(e.workbin)})` : t;
		}
		case "unparked": return e.why === "pull" ? null : C(e.why === "message" || e.why === "due" ? `event.unparked.${e.why}` : "event.unparked");
		case "tags_changed": {
			let t = [...e.added.map((e) => `+${M(e)}`), ...e.removed.map((e) => `−${M(e)}`)];
			return C(e.of === "contact" ? "event.contactTags" : "event.tags", { changes: t.join(", ") });
		}
		case "reply_deadline_missed": return C(e.kind === "next_reply" ? "event.missedNextReply" : "event.missedFirstReply");
		case "follow_up_resolved": return e.replied_in ? C("event.followedUp") : C("event.followUpDismissed", { name: lc(e, t) });
		default: return e.type, sc(e, t);
	}
}
function sc(e, t) {
	if (e.type === "assigned" && e.via) return C(e.via === "warm" ? "event.warmTransfer" : "event.taken", { name: g(e.agent) });
	if (e.type === "concluded" && (e.why === "parked" || e.why === "transferred" && dc(e, t)) || e.type === "joined" && el(e.party, t) || e.type === "left" && el(t.party(e.party), t)) return null;
}
var cc = (e) => A("agent" in e ? g(e.agent) : rt(e.queue));
function lc({ by: e, by_staff: t, by_integration: n }, r) {
	return A(r.party(e)?.nick || (t ? g(t) : n) || C("role.system"));
}
function Q(e, t, n) {
	return e.events.peek().findLast((e) => e.type === t && n(e));
}
var uc = ({ consult: e }, t) => Q(t, "consult_requested", ({ seq: t }) => t === e), dc = ({ seq: e }, t) => Q(t, "assigned", (t) => t.seq === e + 1)?.via !== void 0, el = (e, t) => e?.audience === "staff" && Q(t, "consult_accepted", ({ agent: t }) => t === e.agent) !== void 0;
function tl(e, t) {
	let n = Q(t, "identified", ({ seq: t }) => t < e.seq);
	return n ? n.contact_id === e.contact_id ? null : C("event.relinked") : C(e.verified ? "event.identifiedVerified" : "event.identified");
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
	return r ? n.mode === "consult" ? C("event.consultEnded", { name: g(r.agent) }) : null : C(nl[e.why] ?? "event.invitationCancelled", { name: cc(n.target) });
}
// src/staff/describe.ts
var il = ({ events: e }) => e.peek().find((e) => e.type === "created")?.service ?? "";
function al(e, t) {
	switch (e.type) {
		case "queued": return {
			...e,
			queue: rt(e.queue)
		};
		case "offered":
		case "assigned":
		case "concluded": return {
			...e,
			agent: g(e.agent)
		};
		case "transferred": {
			let { to: n } = e;
			return "step" in n ? {
				...e,
				to: { step: oe(n.step, il(t)) }
			} : {
				...e,
				to: "agent" in n ? { agent: g(n.agent) } : { queue: rt(n.queue) }
			};
		}
		case "disposition": return {
			...e,
			code: ne(e.code)
		};
		default: return e;
	}
}
var ol = ["offered", "assigned"], sl = (e, n) => {
	let r = oc(e, n);
	return r === void 0 ? e.type === "data" && e.set?.["system.deferred"] ? t(e.set) : e.type === "data" && e.set?.["system.knowledge"] || ol.includes(e.type) ? null : nc(al(e, n), n) : r;
};
function cl({ by: e, by_staff: t, by_integration: n }, i) {
	let a = i.parties.value.get(e ?? 0), o = a?.role ?? (t ? "agent" : n ? "integration" : "flow"), s = a?.nick || (t ? g(t) : n);
	return [o !== "flow" && (o !== "customer" || r(s)) && s && A(s), C(`role.${o}`)].filter(Boolean).join(" · ");
}
// src/staff/parts/Choose.tsx
var ll = 50;
function $(e, t) {
	let n = I(t).split(/\s+/), r = e.filter(({ label: e, hint: t = "", value: r }) => {
		let i = I(`${e} ${t} ${r}`);
		return n.every((e) => i.includes(e));
	}), [i = ""] = n, a = I(t), o = ({ label: e }) => I(e) === a ? 0 : 1, s = ({ label: e }) => +!I(e).startsWith(i);
	return r.sort((e, t) => o(e) - o(t) || (e.group === t.group ? s(e) - s(t) : 0));
}
var ul = (e, t) => e.find(({ value: e }) => e === t) ?? e.find(({ value: e, label: n }) => [e, n].some((e) => I(e) === I(t)));
function dl({ name: e, label: t, choices: n, text: r, onText: i, hint: a, trouble: o }) {
	let s = ot(), c = O(null), l = O(null), u = N(!1), d = N(0), f = N(!1), p = !f.value && ul(n, r) !== void 0, m = $(n, p ? "" : r).slice(0, ll), h = (e) => {
		u.value = e && n.length > 0, d.value = Math.max(0, p ? m.findIndex(({ label: e }) => e === r) : 0);
	}, g = (e) => e === r ? m[d.value] : $(n, e)[0], _ = (e) => {
		e && i(e.label), f.value = !1, u.value = !1;
	};
	return F(() => {
		c.current && c.current.value !== r && (c.current.value = r);
	}, [r]), F(() => {
		let { current: e } = l, { current: t } = c;
		if (!e || !t || (e.togglePopover(u.value), !u.value)) return;
		let n = t.getBoundingClientRect(), r = n.bottom + e.offsetHeight + 8 < innerHeight;
		Object.assign(e.style, {
			left: `${n.left}px`,
			width: `${n.width}px`,
			top: `${r ? n.bottom + 4 : Math.max(8, n.top - e.offsetHeight - 4)}px`
		}), e.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" });
	}), D("div", {
		class: "labelled choose",
		children: [
			D("label", {
				class: "label",
				for: s,
				children: t
			}),
			D("input", {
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
				"aria-activedescendant": u.value && m[d.value] ? `${s}-${d.value}` : void 0,
				"aria-invalid": o ? !0 : void 0,
				"aria-describedby": o ? `${s}-trouble` : void 0,
				onInput: ({ currentTarget: e }) => {
					f.value = !0, i(e.value), h(!0), d.value = 0;
				},
				onClick: () => {
					f.value = !1, h(!0);
				},
				onBlur: () => h(!1),
				onKeyDown: (e) => {
					let t = {
						ArrowDown: 1,
						ArrowUp: -1
					}[e.key];
					if (t) u.value ? d.value = (d.value + t + m.length) % Math.max(1, m.length) : h(!0);
					else if (e.key === "Enter" && u.value && g(e.currentTarget.value)) _(g(e.currentTarget.value));
					else if (e.key === "Escape" && u.value) u.value = !1;
					else return;
					e.preventDefault(), e.stopPropagation();
				}
			}),
			D("div", {
				id: `${s}-list`,
				ref: l,
				popover: "manual",
				role: "listbox",
				"aria-label": t,
				class: "menu choices",
				children: [m.map((e, t) => D("div", {
					id: `${s}-${t}`,
					role: "option",
					tabIndex: -1,
					"aria-selected": t === d.value,
					"data-value": e.value,
					onPointerDown: (e) => e.preventDefault(),
					onClick: () => _(e),
					children: [D("span", {
						class: "cut",
						dir: "auto",
						children: e.label
					}), D("span", {
						class: "soft small-text cut",
						children: e.status || (e.hint ?? e.group)
					})]
				}, e.value + e.group)), m.length === 0 && D("div", {
					tabIndex: -1,
					class: "soft",
					role: "option",
					"aria-selected": "false",
					"aria-disabled": "true",
					children: C("choose.none")
				})]
			}),
			o && D("p", {
				class: "trouble",
				id: `${s}-trouble`,
				role: "alert",
				children: o
			})
		]
	});
}
// src/staff/parts/Tags.tsx
var eu = 12;
function tu({ label: e, addLabel: t, tags: n, available: r, onChange: i, id: a }) {
	let s = N(""), c = r.filter((e) => !n.includes(e)).map((e) => ({
		value: e,
		label: M(e)
	})), l = i && c.length > 0;
	if (n.length === 0 && !l) return null;
	let u = $(c, s.value).slice(0, eu), f = (e, t) => {
		e && (t.closest("[popover]")?.hidePopover(), s.value = "", i?.({ add: [e] }));
	};
	return D("div", {
		class: "tags",
		role: "group",
		"aria-label": e,
		children: [n.map((e) => D("span", {
			class: "chip",
			children: [M(e), i && D("button", {
				type: "button",
				"aria-label": C("tags.remove", { tag: M(e) }),
				onClick: () => i({ remove: [e] }),
				children: D(ae, { size: "small" })
			})]
		}, e)), l && D(d, {
			...a ? { id: a } : {},
			label: t,
			icon: o,
			worded: !0,
			children: [
				D("input", {
					class: "field",
					"aria-label": C("tags.find"),
					placeholder: C("tags.find"),
					value: s.value,
					onInput: ({ currentTarget: e }) => s.value = e.value,
					onKeyDown: (e) => {
						e.key !== "Enter" || e.isComposing || (e.preventDefault(), f($(c, e.currentTarget.value)[0]?.value, e.currentTarget));
					}
				}),
				u.map(({ value: e, label: t }) => D(T, {
					bare: !0,
					small: !0,
					onClick: ({ currentTarget: t }) => f(e, t),
					children: t
				}, e)),
				u.length === 0 && D("p", {
					class: "soft",
					children: C("choose.none")
				})
			]
		})]
	});
}
// src/staff/record.ts
async function nu(e, t = "") {
	let { events: r } = await ce("GET /v1/records/{session}/transcript", {
		path: { session: e },
		query: { through: t },
		timeoutMs: 6e4
	}), i = new n({
		session: e,
		store: new ue("sessionStorage", "holdfast.past."),
		isMe: (e) => e.agent === v.peek()?.agent,
		token: () => v.peek()?.token ?? "",
		through: t,
		transmit: () => {},
		reconnect: () => {}
	});
	for (let e of r) i.receive({ event: e });
	return i;
}
export { ti as C, en as D, on as E, R as O, ai as S, ln as T, da as _, ul as a, G as b, cc as c, ec as d, tc as f, to as g, Y as h, $ as i, ut as k, ic as l, ao as m, tu as n, cl as o, rs as p, dl as r, sl as s, nu as t, ac as u, sa as v, ii as w, ri as x, aa as y };
