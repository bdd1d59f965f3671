import { B as e, Bt as t, Cn as n, En as r, Et as i, F as a, G as o, Gt as s, Hn as c, In as l, J as u, Jt as d, K as f, Kn as p, Kt as m, Ln as h, Mn as g, Mt as _, N as v, P as y, Rn as b, Sn as x, St as S, Un as C, W as w, Wn as T, Wt as ee, Xn as te, Z as ne, Zt as E, _ as re, _n as ie, _t as ae, d as D, f as oe, g as se, hn as ce, it as le, jt as O, kn as k, ln as ue, nt as A, on as de, pn as j, q as et, qn as M, sn as tt, tn as nt, tt as rt, wn as it, yn as N, zn as P, zt as F } from "./shared.js";
// src/conversation/content/answers.ts
function at({ type: e, items: t }) {
	return (e === "cards" ? t.flatMap(({ actions: e = [] }) => e.filter(({ url: e }) => !e)) : t).map(({ id: e = "", title: t = "" }) => ({
		id: e,
		title: t
	}));
}
function ot(e, { picked: t = [], values: n = {} }) {
	let r = at(e).filter(({ id: e }) => t.includes(e)), i = e.items.filter(({ id: e }) => e && n[e]);
	return [...r.length ? [r.map(({ title: e }) => e).join(", ")] : [], ...i.map(({ id: e = "", title: t = "" }) => `${t}: ${n[e]}`)].join("\n");
}
var st = (e) => e.map((e, t) => `${t + 1} ${e}`).join("\n");
function I(e, { items: t }) {
	let n = new Set(t.map(({ title: e }) => e?.trim().toLowerCase()).filter(Boolean)), r = e.split("\n"), i = (e) => {
		let t = e.trim().toLowerCase();
		return !t || n.has(t) || n.has(t.replace(/^(\d+|[-*•])[.):]?\s*/, ""));
	}, a = r.findLastIndex((e) => !i(e));
	return a < 0 ? e : r.slice(0, a + 1).join("\n");
}
function ct(e, t) {
	let n = [];
	for (let r of e) {
		let e = t(r), i = n.at(-1);
		i?.[0] === e ? i[1].push(r) : n.push([e, [r]]);
	}
	return n;
}
// src/conversation/composer/keys.ts
function lt(e) {
	return e.key === "Enter" && !e.shiftKey && !e.isComposing && e.keyCode !== 229;
}
// src/conversation/composer/typing.ts
var ut = 1e3, dt = 5e3, en = class {
	constructor(e) {
		this.sentAt = -1e3, this.isOn = !1, this.notify = e;
	}
	typed(e) {
		if (!e) return this.stop();
		clearTimeout(this.idleTimer), clearTimeout(this.sendTimer), this.idleTimer = setTimeout(() => this.stop(), dt), this.sendTimer = setTimeout(() => this.send(e), Math.max(0, this.sentAt + ut - performance.now()));
	}
	stop() {
		clearTimeout(this.idleTimer), clearTimeout(this.sendTimer), this.isOn && (this.isOn = !1, this.sentAt = -1e3, this.notify(!1, ""));
	}
	send(e) {
		this.isOn = !0, this.sentAt = performance.now(), this.notify(!0, e);
	}
}, tn = typeof CSS < "u" && CSS.supports?.("field-sizing", "content");
function nn(e) {
	let { draft: t, onSend: n, onTyping: a, onKey: o, before: s, after: l, focus: u } = e, d = c(null), f = c(a);
	f.current = a;
	let m = P(() => new en((e, t) => f.current?.(e, t)), []), h = t.value;
	C(() => {
		let { current: e } = d;
		e && (e.value !== h && (e.value = h), tn || (e.style.height = "auto", e.style.height = `${e.scrollHeight}px`));
	}, [h]), p(() => (u && !document.activeElement?.closest("[popover]") && d.current?.focus(), () => m.stop()), []);
	let g = () => {
		let e = d.current?.value.trimEnd() ?? "";
		e.trim() && (t.value = "", m.stop(), n(e), d.current?.focus());
	};
	return O("form", {
		id: e.formId,
		class: `composer ${e.class ?? ""}`,
		onSubmit: (e) => {
			e.preventDefault(), g();
		},
		children: [
			s,
			O("textarea", {
				ref: d,
				id: e.id,
				name: e.name ?? "text",
				rows: 1,
				disabled: e.disabled,
				dir: "auto",
				"aria-label": e.label ?? r("write.label"),
				placeholder: e.hint ?? r("write.hint"),
				enterkeyhint: "send",
				...e.list ? {
					"aria-autocomplete": "list",
					"aria-controls": e.list.id,
					"aria-activedescendant": e.list.row
				} : {},
				onInput: ({ currentTarget: e }) => {
					t.value = e.value, m.typed(e.value);
				},
				onKeyDown: (e) => {
					!o?.(e) && lt(e) && (e.preventDefault(), g());
				}
			}),
			l ?? O(y, {
				type: "submit",
				primary: !0,
				iconLabel: r("write.send"),
				icon: i,
				class: "send"
			})
		]
	});
}
// src/conversation/composer/draft.ts
var rn = new Map(), an = new nt("sessionStorage", "holdfast.tab.");
function on(e, t) {
	let n = e.prefix + t, r = rn.get(n);
	if (r) return r;
	let i = b(an.get(n) ?? e.get(t) ?? "");
	return h(() => {
		an.set(n, i.value), i.value ? e.set(t, i.value) : e.remove(t);
	}), rn.set(n, i), i;
}
// src/conversation/text/links.ts
var sn = String.raw`(?:https?://|www\.)[\p{L}\p{M}\p{N}!#-;=?-_{-~]+`, L = String.raw`\p{sc=Latin}\d`, cn = `[${L}-]{1,63}`, ln = String.raw`[${L}][${L}._%+'-]{0,63}@(?:${cn}\.){1,8}\p{sc=Latin}{2,24}`, R = RegExp(`(${sn})|${ln}`, "giu"), un = String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}]`, dn = new RegExp(String.raw`[a-z\d]/?を|[a-z\d][.,:;!?)]?${un}`, "iu"), er = 200, tr = {
	")": "(",
	"]": "[",
	"}": "{"
};
function nr(e) {
	let t = dn.exec(e), n = t ? t.index + t[0].replace(/[^!-~]+$/, "").length : e.length, r = e.search(/[,;|](?:https?:\/\/|www\.)/i);
	r >= 0 && (n = Math.min(n, r));
	let i = [];
	for (let t = 0; t < n; t += 1) {
		let r = e.charAt(t);
		"([{".includes(r) ? i.push({
			bracket: r,
			at: t
		}) : tr[r] && i.pop()?.bracket !== tr[r] && (n = t);
	}
	for (n = Math.min(n, i[0]?.at ?? n); n > 0 && ".,:;!?'*".includes(e.charAt(n - 1));) --n;
	return e.slice(0, n);
}
function z(e) {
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
var rr = /(?:[\p{L}\p{M}\p{N}-]{1,63}\.){1,8}\p{L}[\p{L}\p{M}\p{N}-]{1,62}|\d{1,3}(?:\.\d{1,3}){3}/gu, ir = /^[^.]+\.(?:pdf|docx?|xlsx?|pptx?|csv|txt|html?|php|json|js|png|jpe?g|gif)$/, B = (e) => new URL(z(e) ?? "about:blank").hostname.replace(/^www\./, "");
function ar(e, t) {
	let { protocol: n, pathname: r } = new URL(t), i = n === "mailto:", a = e.normalize("NFKC").replace(/\p{Cf}/gu, "").toLowerCase(), o = r.toLowerCase();
	if (i && a.match(new RegExp(ln, "gu"))?.some((e) => e !== o)) return !0;
	let s = B(i ? `https://${o.split("@").at(-1)}` : t);
	return !i && or(a).some((e) => typeof e != "string" && B(e.href) !== s) ? !0 : ((i ? a.replaceAll(o, " ") : a).replace(/(\.\p{L}{2,24})\/\S*/gu, "$1").match(rr) ?? []).some((e) => !ir.test(e) && !`.${s}`.endsWith(`.${B(`https://${e}`)}`));
}
function or(e) {
	let t = [], n = 0;
	R.lastIndex = 0;
	for (let r = 0; r < er; r += 1) {
		let r = R.exec(e);
		if (!r) break;
		let i = r[1] ? nr(r[1]) : r[0], a = /^www/i.test(r[1] ?? "") && (/\w/.test(e.charAt(r.index - 1)) || !/\..+\../.test(i)) ? null : z(r[1] ? i : `mailto:${i.replaceAll("%", "%25")}`);
		a && (t.push(e.slice(n, r.index), {
			text: i,
			href: a
		}), n = r.index + i.length, R.lastIndex = n);
	}
	return [...t, e.slice(n)].filter(Boolean);
}
// src/conversation/text/Text.tsx
var V = b(null), sr = 8, cr;
async function lr() {
	for (let e = 0; e < sr && !V.peek(); e += 1) {
		let t = new URL(`assets/markdown.js${e ? `?retry=${Date.now()}` : ""}`, tt).href;
		try {
			V.value = await import(t);
		} catch {
			await ue(de(e));
		}
	}
	cr = void 0;
}
function H({ href: e, dir: t, children: n }) {
	return O("a", {
		href: e,
		title: e,
		dir: t,
		target: "_blank",
		rel: "noopener noreferrer nofollow",
		children: n
	});
}
function U({ text: e }) {
	let t = P(() => or(e), [e]);
	return O(M, { children: t.map((e, t) => typeof e == "string" ? e : O(H, {
		href: e.href,
		dir: "ltr",
		children: e.text
	}, t)) });
}
function ur(e, t = !1) {
	if (typeof e == "string") return t ? e : O(U, { text: e });
	let { tag: n, children: r, value: i } = e, a = n === "a" && !t ? z(e.href ?? "") : null;
	if (n === "hr") return O("hr", {});
	if (a && ar(W(e), a)) {
		let t = O(H, {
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
	let o = r.map((e) => ur(e, t || a !== null));
	return a ? O(H, {
		href: a,
		children: o
	}) : n === "a" ? t || !e.href || e.href === W(e) ? o : [o, ` (${e.href})`] : te(n, n === "code" || n === "pre" ? { dir: "ltr" } : { value: i }, o);
}
function dr({ text: e, markdown: t }) {
	let n = t ? V.value?.parse : void 0, r = P(() => n?.(e)?.map((e) => ur(e)) ?? O(U, { text: e }), [e, n]);
	return O("div", {
		class: "text",
		dir: "auto",
		children: r
	});
}
var W = (e) => typeof e == "string" ? e : e.children.map(W).join("") + ([
	"p",
	"li",
	"pre"
].includes(e.tag) ? " " : ""), ei = (e) => V.value?.parse(e)?.map(W).join("").trim() ?? e;
// src/conversation/content/Choices.tsx
function ti({ content: e, given: t, pick: n }) {
	let { type: i, items: a, multiple: o, button: s } = e, c = ct(a, ({ section: e = "" }) => e), l = (e) => c.map(([t, n]) => O("div", {
		class: `picks ${i}`,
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
			t.length && K(() => n({ picked: t }))(e);
		},
		children: [l((e) => O("label", {
			class: "reply",
			children: [O("input", {
				type: "checkbox",
				name: "picked",
				value: e.id
			}), O(ni, { item: e })]
		}, e.id)), O(y, {
			type: "submit",
			primary: !0,
			children: s || r("write.send")
		})]
	}) : O("div", {
		class: "rich",
		children: l((e) => O("button", {
			type: "button",
			class: "reply",
			onClick: K(() => n({ picked: [e.id ?? ""] })),
			children: [O(ni, { item: e }), O(ae, { mirror: !0 })]
		}, e.id))
	}) : O(M, { children: l((e) => O(G, {
		item: e,
		isPicked: !!t?.picked?.includes(e.id ?? "")
	}, e.id)) });
}
var ni = ({ item: { title: e, text: t } }) => O("span", {
	class: "grow",
	dir: "auto",
	children: [O("b", { children: e }), t && O("span", {
		class: "soft",
		children: t
	})]
});
function G({ item: e, isPicked: t }) {
	return O("span", {
		class: `reply ${t ? "picked" : ""}`,
		dir: "auto",
		title: e.text,
		children: [t && O(w, { size: "small" }), e.title]
	});
}
var K = (e) => ({ currentTarget: t }) => {
	let n = t instanceof Element ? t.closest(".roll") : null;
	e(), n?.focus({ preventScroll: !0 });
};
// src/conversation/content/Links.tsx
function ri({ content: e, pictures: t }) {
	return O("div", {
		class: "rich",
		children: e.items.map(({ title: n, text: r, image: i, url: a, file: o }, s) => O("div", {
			class: "slide",
			children: [
				t && O(si, { url: i ?? (e.type === "media" ? a : void 0) }),
				a ? O(oi, {
					url: a,
					title: n || ai(a)
				}) : O(ii, {
					title: n,
					file: o
				}),
				r && O("span", {
					class: "soft",
					dir: "auto",
					children: O(U, { text: r })
				})
			]
		}, s))
	});
}
var ii = ({ title: e, file: t }) => O("span", {
	class: "row",
	"data-file": t,
	children: [O(A, {}), O("b", {
		dir: "auto",
		children: e
	})]
}), ai = (e) => {
	let t = z(e);
	return t ? new URL(t).host : e;
};
function oi({ url: e, title: t }) {
	return /^https:\/\//i.test(e) ? O("a", {
		class: "reply",
		href: e,
		target: "_blank",
		rel: "noopener noreferrer nofollow",
		title: e,
		children: [
			O(le, { size: "small" }),
			O("span", {
				class: "grow",
				dir: "auto",
				children: t
			}),
			O(ae, { mirror: !0 })
		]
	}) : O("span", {
		dir: "auto",
		children: t
	});
}
function si({ url: e }) {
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
var ci = {
	email: "email",
	phone: "tel",
	date: "date"
}, li = {
	email: "email",
	phone: "tel"
}, ui = ({ at: e = "", minutes: t }) => t ? `${x(e)} – ${x(Date.parse(e) + t * 6e4)}` : x(e), di = {
	quick_replies: ti,
	list: ti,
	time: function({ content: e, given: t, pick: n }) {
		return O("div", {
			class: "rich",
			children: ct(e.items, ({ at: e = "" }) => ce(e)).map(([e, r]) => O("div", {
				class: "picks times",
				role: "group",
				"aria-label": e,
				children: [O("b", {
					class: "section",
					children: e
				}), r.map((e) => n ? O("button", {
					type: "button",
					class: "reply",
					title: N(e.at ?? ""),
					onClick: K(() => n({ picked: [e.id ?? ""] })),
					children: ui(e)
				}, e.id) : O(G, {
					item: { title: ui(e) },
					isPicked: !!t?.picked?.includes(e.id ?? "")
				}, e.id))]
			}, e))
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
					r && O(si, { url: a }),
					O("b", {
						dir: "auto",
						children: e
					}),
					i && O("span", {
						class: "soft",
						dir: "auto",
						children: O(U, { text: i })
					}),
					o.map(({ id: e = "", title: r = "", url: i }) => i ? O(oi, {
						url: i,
						title: r
					}, r) : n ? O("button", {
						type: "button",
						class: "reply",
						onClick: K(() => n({ picked: [e] })),
						children: r
					}, e) : O(G, {
						item: { title: r },
						isPicked: !!t?.picked?.includes(e)
					}, e))
				]
			}, s))
		});
	},
	form: function({ content: e, given: t, pick: n }) {
		let { items: i, button: o } = e;
		return n ? O("form", {
			class: "rich slide",
			onSubmit: (e) => {
				e.preventDefault();
				let t = [...new FormData(e.currentTarget)].map(([e, t]) => [e, String(t).trim()]), r = Object.fromEntries(t.filter(([, e]) => e));
				Object.keys(r).length && K(() => n({ values: r }))(e);
			},
			children: [i.map(({ id: e = "", title: t, text: n, input: i = "text", required: o = !1, choices: s }) => O(a, {
				name: e,
				label: t,
				hint: n ?? (o ? void 0 : r("form.optional")),
				required: o,
				type: ci[i] ?? "text",
				inputMode: i === "number" ? "decimal" : void 0,
				autocomplete: li[i] ?? "on",
				choices: i === "choice" ? s?.map((e) => ({
					value: e,
					label: e
				})) : void 0,
				emptyLabel: r("form.choose")
			}, e)), O(y, {
				type: "submit",
				primary: !0,
				children: o || r("write.send")
			})]
		}) : O("dl", {
			class: "filled",
			children: i.map(({ id: e = "", title: n }) => O("div", { children: [O("dt", {
				dir: "auto",
				children: n
			}), O("dd", {
				dir: "auto",
				children: t?.values?.[e] ?? "…"
			})] }, e))
		});
	},
	link: ri,
	media: ri
};
function q({ content: e, given: t, pick: n, pictures: r = !1 }) {
	let i = di[e.type];
	return i ? O(i, {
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
	if (!n) return O(q, {
		content: r,
		given: o
	});
	let s = n === "over" || !!o || r.type === "quick_replies" && t.hasSentSince(i);
	return s && ![
		"cards",
		"link",
		"media"
	].includes(r.type) ? null : O(q, {
		content: r,
		given: o,
		pick: s ? void 0 : (e) => n(ot(r, e), {
			to: i,
			...e
		}),
		pictures: !0
	});
}
// src/conversation/files/Attach.tsx
function ta({ model: e, audience: t = "all", low: n = !1 }) {
	let { files: i } = e, a = c(null), o = !!i?.limits.value?.allowed, s = c(t);
	return s.current = t, p(() => void i?.loadLimits(), [i]), p(() => {
		let e = a.current?.closest("section");
		if (i && e && o) return ra(e, (e) => i.add(e, s.current));
	}, [i, o]), !i || !o ? null : O(M, { children: [O("input", {
		ref: a,
		type: "file",
		hidden: !0,
		multiple: !0,
		accept: i.limits.value?.types.join(","),
		onChange: ({ currentTarget: e }) => {
			i.add(e.files ?? [], t), e.value = "";
		}
	}), O(y, {
		bare: !0,
		small: n,
		class: "attach",
		iconLabel: r("file.send"),
		icon: f,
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
function aa({ model: e }) {
	let { files: t } = e;
	return t?.uploads.value.length ? O("div", {
		class: "pending files",
		role: "group",
		"aria-label": r("file.pending"),
		children: t.uploads.value.map((t) => O(oa, {
			upload: t,
			model: e
		}, t.id))
	}) : null;
}
function oa({ upload: { id: e, file: t, sent: i, audience: a, error: o }, model: s }) {
	let c = k(t.name), l = () => s.files?.cancel(e);
	return O("div", {
		class: `message mine last ${o ? "refused" : "sending"} ${a === "all" ? "" : "hushed"}`,
		children: [O("div", {
			class: "what file",
			children: [
				O(A, { size: "large" }),
				O("span", {
					class: "cut grow",
					dir: "auto",
					children: t.name
				}),
				!o && O(y, {
					bare: !0,
					small: !0,
					class: "drop",
					iconLabel: r("file.cancel", { file: c }),
					icon: u,
					onClick: l
				}),
				!o && O("progress", {
					max: t.size || 1,
					value: i,
					"aria-label": r("file.progress", { file: c })
				})
			]
		}), o ? O("div", {
			class: "why",
			role: "alert",
			children: [
				O("p", { children: n(o) }),
				!ia.includes(o.status ?? 0) && O(y, {
					onClick: () => s.files?.retry(e),
					children: r("file.again")
				}),
				O(y, {
					bare: !0,
					onClick: l,
					children: r("talk.throwAway")
				})
			]
		}) : O("span", {
			class: "at",
			children: t.size > 0 && r("file.sent", {
				sent: it(i),
				all: it(t.size)
			})
		})]
	});
}
// src/conversation/Pending.tsx
function sa({ model: e, onEdit: t, explain: i = n, describeWrite: a = () => "", actions: o, id: s }) {
	let c = e.outbox.value.filter(({ frame: e, state: t }) => e.op === "send" || t === "refused" && e.kind !== "read");
	return O("div", {
		class: "pending",
		id: s,
		role: "group",
		"aria-label": r("talk.pending"),
		children: c.map((n) => {
			let s = n.frame.text ?? a(n), c = n.state === "refused";
			return O("div", {
				class: `message mine last ${n.state}`,
				"data-id": n.frame.id,
				children: [
					O("div", {
						class: "what",
						...c ? { tabIndex: 0 } : {},
						children: O("p", {
							class: "text",
							dir: "auto",
							children: O(U, { text: n.frame.content ? I(s, n.frame.content) : s })
						})
					}),
					c ? O(ca, {
						entry: n,
						reason: i(n.refusal ?? {}, n),
						model: e,
						onEdit: t
					}) : O("span", {
						class: "at state",
						children: [O(et, { size: "small" }), r("talk.sending")]
					}),
					o?.(n)
				]
			}, n.frame.id);
		})
	});
}
function ca({ entry: e, reason: t, model: n, onEdit: i }) {
	return O("div", {
		class: "why",
		role: "alert",
		children: [
			O("p", { children: t }),
			e.frame.text !== void 0 && O(y, {
				class: "take-back",
				onClick: () => i(n.withdraw(e), e),
				children: r("talk.takeBack")
			}),
			O(y, {
				bare: !0,
				class: "throw-away",
				onClick: () => n.withdraw(e),
				children: r("talk.throwAway")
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
function J(e) {
	return k(e?.nick || r("talk.someone"));
}
var ua = (e, t) => {
	let n = (e, n) => {
		let i = t.party(n);
		return t.isMine(n) || !i || i.role === "flow" ? null : r(e, { name: J(i) });
	};
	switch (e.type) {
		case "joined": return n("talk.joined", e.party.party);
		case "left": return e.reason === "closed" ? null : n("talk.left", e.party);
		case "away": return n("talk.away", e.party);
		case "back": return n("talk.back", e.party);
		case "message_deleted": return r("talk.retracted");
		case "closed": return r(la[e.why] ?? "talk.ended");
		case "notice": return e.kind === "nick" ? r("talk.renamed", { name: k(e.nick) }) : e.kind === "file" ? r("talk.file", {
			name: J(t.party(e.by)),
			file: k(e.name)
		}) : (e.kind, null);
		default: return e.type, null;
	}
};
// src/conversation/TypingIndicator.tsx
function da({ model: e }) {
	return O("div", {
		class: "writing",
		children: [...e.typists.value].map(([t, n]) => {
			let i = e.parties.value.get(t);
			return O("div", {
				class: "message theirs last",
				children: [O(v, {
					name: i?.nick ?? "",
					highlighted: i?.role !== "customer"
				}), O("div", {
					class: "what",
					children: [O("span", {
						class: "unseen",
						children: r("talk.typing", { name: J(i) })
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
function eo({ label: e, by: t, model: n }) {
	return e ? O("p", {
		class: "author",
		children: e
	}) : O("span", {
		class: "unseen",
		children: [n.isMine(t) ? r("talk.you") : J(n.parties.value.get(t ?? 0)), ": "]
	});
}
// src/conversation/files/SharedFile.tsx
var to = [
	"image/png",
	"image/jpeg",
	"image/gif",
	"image/webp"
];
function no({ event: e, model: t, isGone: n, whisper: i, author: a, isStaff: o, children: s }) {
	let { name: c, bytes: l, mime: u, seq: d, by: f, at: p } = e, m = t.isMine(f), h = g(!1), _ = () => t.files?.link(d, !0).then(({ url: e }) => {
		h.value = !1, location.assign(`${e}?download=1`);
	}, () => h.value = !0), y = to.includes(u) && !!t.files && !h.value;
	return O("div", {
		class: `message shared last ${i ? "whisper" : m ? "mine" : `theirs ${t.party(f)?.role ?? ""}`}`,
		"data-seq": d,
		"data-id": e.id,
		children: [
			i && O(rt, {}),
			!i && !m && O(v, {
				name: t.party(f)?.nick ?? "",
				highlighted: !0
			}),
			O("div", {
				class: `what ${y && !n ? "picture" : "file"}`,
				children: [
					i ? O("b", { children: i }) : O(eo, {
						label: a,
						by: f,
						model: t
					}),
					n ? O("p", {
						class: "soft",
						children: r("file.gone", { file: k(c) })
					}) : y ? O(ro, {
						seq: d,
						name: c,
						model: t,
						onError: () => h.value = !0
					}) : O("button", {
						type: "button",
						class: "open",
						onClick: _,
						disabled: !t.files,
						children: [
							O(A, { size: "large" }),
							O("span", {
								class: "cut",
								dir: "auto",
								children: c
							}),
							O("span", {
								class: "soft",
								children: it(l)
							}),
							t.files && O(ne, {}),
							t.files && O("span", {
								class: "unseen",
								children: r("file.save")
							})
						]
					}),
					s,
					h.value && !n && O("p", {
						class: "trouble",
						children: r("file.trouble")
					})
				]
			}),
			O("span", {
				class: "at",
				children: [!n && t.files?.through === "" && (m || o) && O(io, {
					seq: d,
					name: c,
					model: t
				}), O("time", {
					dateTime: p,
					title: N(p),
					children: x(p)
				})]
			})
		]
	});
}
function ro({ seq: e, name: t, model: n, onError: i }) {
	let a = g(""), o = g(0), s = (t) => n.files?.link(e, t).then((e) => a.value = e.url, i);
	p(() => void s(!1), [e]);
	let c = (t) => {
		if (t.button > 1) return;
		t.preventDefault();
		let r = window.open("about:blank");
		r && (r.opener = null), n.files?.link(e, !0).then((e) => r ? r.location.replace(e.url) : location.assign(`${e.url}?download=1`), () => {
			r?.close(), i();
		});
	}, l = () => n.files?.link(e).then((e) => a.value = e.url, () => {});
	return O("a", {
		href: a.value || void 0,
		target: "_blank",
		rel: "noopener noreferrer",
		onClick: c,
		onAuxClick: c,
		onPointerEnter: l,
		onFocus: l,
		"aria-label": r("file.open", { file: k(t) }),
		children: O("img", {
			src: a.value || void 0,
			alt: t,
			onLoad: () => o.value = 0,
			onError: () => {
				a.value && (o.value += 1, o.value > 1 ? i() : s(!0));
			}
		})
	});
}
function io({ seq: e, name: t, model: n }) {
	let i = g(!1), a = () => {
		i.value && n.files?.remove(e).catch(() => i.value = !1), i.value = !0;
	};
	return i.value ? O(y, {
		small: !0,
		class: "remove",
		onClick: a,
		onBlur: () => i.value = !1,
		children: r("file.sure")
	}) : O(y, {
		bare: !0,
		small: !0,
		class: "remove",
		iconLabel: r("file.remove", { file: k(t) }),
		icon: u,
		onClick: a
	});
}
// src/conversation/timeline/Day.tsx
var Y = b(Date.now());
setInterval(() => {
	new Date().getDate() !== new Date(Y.value).getDate() && (Y.value = Date.now());
}, 3e4);
function ao({ at: e }) {
	return O("p", {
		class: "day",
		children: ce(e, Y.value)
	});
}
// src/conversation/timeline/Message.tsx
function oo({ event: e, model: t, original: n, shown: r = e.text }) {
	let i = n && t.originals.value.get(e.seq), a = t.party(e.by)?.role, o = e.by === void 0 || a !== void 0 && a !== "customer";
	return O(M, { children: [O(dr, {
		text: i ? i.text : r,
		markdown: o
	}), i && O("p", {
		class: "original",
		children: n(i.until)
	})] });
}
var so = ({ at: e }) => O("time", {
	dateTime: e,
	title: N(e),
	children: x(e)
});
function co({ row: t, model: n, customer: r, whisper: i, author: a, original: o }) {
	let { event: s, mine: c, last: l } = t;
	if (i !== null) return O(uo, {
		event: s,
		to: i,
		model: n,
		original: o
	});
	let u = n.parties.value.get(s.by ?? 0), d = s.type === "message" ? s.content : void 0, f = s.type === "message" && O(ea, {
		event: s,
		model: n,
		customer: r
	}), p = !u || u.role === "bot" || u.role === "flow", m = c ? "mine" : `theirs ${!u || u.role === "flow" ? "system" : u.role}`;
	return O("div", {
		class: `message ${m} ${l ? "last" : ""}`,
		"data-seq": s.seq,
		"data-id": s.id,
		children: [
			!c && (l ? O(v, {
				name: u?.nick ?? "",
				highlighted: !p,
				...p ? { icon: e } : {}
			}) : O("span", { class: "face none" })),
			O("div", {
				class: "what",
				children: [
					O(eo, {
						label: a,
						by: s.by,
						model: n
					}),
					O(oo, {
						event: s,
						model: n,
						original: o,
						shown: d ? I(s.text, d) : s.text
					}),
					!r && f
				]
			}),
			r && f,
			O("span", {
				class: "at",
				children: [c && O(lo, {
					seq: s.seq,
					model: n
				}), O(so, { at: s.at })]
			})
		]
	});
}
function lo({ seq: e, model: t }) {
	let n = t.read.value >= e;
	return O(M, { children: [O(n ? o : w, { size: "small" }), O("span", {
		class: "mark",
		children: r(n ? "talk.read" : "talk.sent")
	})] });
}
function uo({ event: e, to: t, ...n }) {
	return O("div", {
		class: `message whisper ${e.type}`,
		"data-seq": e.seq,
		"data-id": e.id,
		children: [
			O(rt, {}),
			O("div", {
				class: "what",
				children: [O("b", { children: t }), O(oo, {
					event: e,
					...n
				})]
			}),
			O("span", {
				class: "at",
				children: O(so, { at: e.at })
			})
		]
	});
}
function es({ event: e, model: t }) {
	let { url: n } = e;
	return O("p", {
		class: "event",
		"data-seq": e.seq,
		children: [
			r("talk.shared", { name: t.isMine(e.by) ? r("talk.you") : J(t.parties.value.get(e.by ?? 0)) }),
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
// src/conversation/timeline/rows.ts
var X = (e) => `e${e.seq}`;
function ts(e, { model: t, describe: n, unread: r }) {
	let i = [], a = new Set(e.flatMap((e) => e.type === "file_gone" ? [e.of] : [])), o;
	for (let s of e) {
		let e = ns(s, t, n, a);
		e && (o && ie(o.at, s.at) === 0 || i.push({
			kind: "day",
			key: `d${s.seq}`,
			at: s.at
		}), r !== void 0 && s.seq >= r && (o?.seq ?? 0) < r && i.push({
			kind: "new",
			key: "new"
		}), rs(i.at(-1), e), i.push(e), o = s);
	}
	return i;
}
function ns(e, t, n, r) {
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
function rs(e, t) {
	if (e?.kind !== "message" || t.kind !== "message") return;
	let n = e.event.by === t.event.by && e.event.audience === t.event.audience, r = Date.parse(t.event.at) - Date.parse(e.event.at) < 6e4;
	n && r && (e.last = !1);
}
// src/conversation/timeline/Timeline.tsx
var Z = 120, is = 80;
function as({ model: e, events: t = e.events, Row: n = os, describe: i = ua, whisper: a, author: o, original: s, customer: u, unread: d, pinned: f = 0, id: m, children: h }) {
	let _ = c(null), v = c(!0), y = c(0), b = c(0), x = g(Z), S = !!u, w = P(() => l(() => (e.parties.value, ts(S ? se(t.value) : t.value, {
		model: e,
		describe: (t) => i(t, e),
		unread: d
	}))), [
		e,
		t,
		i,
		d,
		S
	]), T = P(() => l(() => e.outbox.value.findLast(({ frame: e }) => e.op === "send")?.n), [e]).value, ee = w.value.slice(-x.value - f), te = ee.length < w.value.length, ne = () => {
		let { current: e } = _;
		e && v.current && !f && (e.scrollTop = e.scrollHeight);
	}, E = () => {
		let { current: e } = _;
		e && te && (b.current = e.scrollHeight - e.scrollTop, x.value += Z);
	};
	return C(() => {
		_.current && b.current && (_.current.scrollTop = _.current.scrollHeight - b.current), b.current = 0;
	}, [x.value]), C(() => {
		T && (v.current = !0);
	}, [T]), C(ne), C(() => void (V.peek() ? Promise.resolve() : cr ??= lr()), []), p(() => {
		let { current: e } = _;
		if (!e) return;
		let t = new ResizeObserver(ne);
		t.observe(e);
		for (let n of e.children) t.observe(n);
		return () => t.disconnect();
	}, [f]), O("section", {
		class: "roll",
		ref: _,
		onScroll: () => {
			let { current: e } = _;
			if (!e) return;
			let t = e.scrollTop < y.current;
			y.current = e.scrollTop;
			let n = e.scrollHeight - e.scrollTop - e.clientHeight < is;
			v.current = n || v.current && !t, e.scrollTop < is ? E() : v.current && x.value > Z && (x.value = Z);
		},
		tabIndex: 0,
		role: "group",
		"aria-label": r("talk.messages"),
		children: O("div", {
			class: o ? "flow authored" : "flow",
			children: [
				te && O("button", {
					type: "button",
					class: "button bare earlier",
					onClick: E,
					children: r("talk.earlier")
				}),
				O("div", {
					class: "log",
					id: m,
					role: "log",
					"aria-label": r("talk.messages"),
					"aria-relevant": "additions",
					children: ee.map((t) => O(n, {
						row: t,
						model: e,
						whisper: a,
						author: o,
						original: s,
						customer: u
					}, t.key))
				}),
				h
			]
		})
	});
}
function os({ row: e, model: t, whisper: n, author: i, original: a, customer: o }) {
	switch (e.kind) {
		case "day": return O(ao, { at: e.at });
		case "new": return O("p", {
			class: "fresh",
			children: r("talk.new")
		});
		case "line": return O("p", {
			class: `event ${e.event.type}`,
			"data-seq": e.event.seq,
			children: e.text
		});
		case "link": return O(es, {
			event: e.event,
			model: t
		});
		case "file": return O(no, {
			event: e.event,
			isGone: e.isGone,
			model: t,
			isStaff: !!n,
			author: i?.(e.event, t),
			whisper: n?.(e, t) ?? null
		});
		case "message": return O(co, {
			row: e,
			model: t,
			customer: o,
			whisper: n?.(e, t) ?? null,
			author: i?.(e.event, t),
			original: a
		});
	}
}
// src/conversation/staff.ts
var ss = (e, t) => {
	switch (e.type) {
		case "queued": return j("event.queued", { queue: e.queue });
		case "offered": return j("event.offered", { agent: e.agent });
		case "assigned": return j("event.assigned", { agent: e.agent });
		case "concluded": return j("event.concluded", { agent: e.agent });
		case "transferred": return j("event.transferred", { to: Object.values(e.to).join() });
		case "disposition": return j("event.disposition", { code: e.code });
		case "data": return j("event.data", { data: cs(e.set) });
		case "idle_alert": return j("event.idle");
		case "stopped": return j("event.stopped");
		default: return e.type, ua(e, t);
	}
}, cs = (e = {}) => Object.entries(e).map(([e, t]) => `${e} = ${k(String(t))}`).join(", "), ls = (e) => j("talk.original", { time: x(e) });
function us(e, t) {
	let n = t.party(e.by), r = e.by_staff ?? e.by_integration, i = !n && r ? k(r) : J(n);
	return e.type === "note" ? n || r ? j("event.noteFrom", { name: i }) : j("event.note") : typeof e.audience == "object" ? j("event.toOne", {
		name: i,
		only: J(t.party(e.audience.only))
	}) : e.audience === "staff" ? j("event.toColleagues", { name: i }) : e.audience === "supervisors" ? j("event.toSupervisors", { name: i }) : null;
}
// src/staff/describeCenter.ts
function ds(e, t) {
	switch (e.type) {
		case "identified": return oc(e, t);
		case "consult_requested": {
			let n = nc(e, t), r = j(`event.invited.${e.mode}`, {
				from: n,
				to: tc(e.target)
			});
			return e.note ? `${r}: ${k(e.note)}` : r;
		}
		case "consult_offered":
		case "consult_offer_ended": return null;
		case "consult_accepted": return rc(e, t)?.mode === "consult" ? j("event.consultBegan", { name: _(e.agent) }) : null;
		case "consult_ended": return cc(e, t);
		case "parked": {
			let t = j(e.on_due === "close" ? "event.parkedToClose" : "event.parked", { due: N(e.due) });
			return e.workbin ? `${t} (${m(e.workbin)})` : t;
		}
		case "unparked": return e.why === "pull" ? null : j(e.why === "message" || e.why === "due" ? `event.unparked.${e.why}` : "event.unparked");
		case "tags_changed": {
			let t = [...e.added.map((e) => `+${s(e)}`), ...e.removed.map((e) => `−${s(e)}`)];
			return j(e.of === "contact" ? "event.contactTags" : "event.tags", { changes: t.join(", ") });
		}
		case "reply_deadline_missed": return j(e.kind === "next_reply" ? "event.missedNextReply" : "event.missedFirstReply");
		default: return e.type, ec(e, t);
	}
}
function ec(e, t) {
	if (e.type === "assigned" && e.via) return j(e.via === "warm" ? "event.warmTransfer" : "event.taken", { name: _(e.agent) });
	if (e.type === "concluded" && (e.why === "parked" || e.why === "transferred" && ic(e, t)) || e.type === "joined" && ac(e.party, t) || e.type === "left" && ac(t.party(e.party), t)) return null;
}
var tc = (e) => k("agent" in e ? _(e.agent) : F(e.queue));
function nc({ by: e, by_staff: t, by_integration: n }, r) {
	return k(r.party(e)?.nick || (t ? _(t) : n) || j("role.system"));
}
function Q(e, t, n) {
	return e.events.peek().findLast((e) => e.type === t && n(e));
}
var rc = ({ consult: e }, t) => Q(t, "consult_requested", ({ seq: t }) => t === e), ic = ({ seq: e }, t) => Q(t, "assigned", (t) => t.seq === e + 1)?.via !== void 0, ac = (e, t) => e?.audience === "staff" && Q(t, "consult_accepted", ({ agent: t }) => t === e.agent) !== void 0;
function oc(e, t) {
	let n = Q(t, "identified", ({ seq: t }) => t < e.seq);
	return n ? n.contact_id === e.contact_id ? null : j("event.relinked") : j(e.verified ? "event.identifiedVerified" : "event.identified");
}
var sc = {
	declined: "event.invitationDeclined",
	timed_out: "event.invitationTimedOut",
	unavailable: "event.invitationUnavailable"
};
function cc(e, t) {
	let n = rc(e, t);
	if (!n || e.why === "assigned" || e.why === "replaced") return null;
	let r = Q(t, "consult_accepted", ({ consult: t }) => t === e.consult);
	return r ? n.mode === "consult" ? j("event.consultEnded", { name: _(r.agent) }) : null : j(sc[e.why] ?? "event.invitationCancelled", { name: tc(n.target) });
}
// src/staff/describe.ts
var lc = ({ events: e }) => e.peek().find((e) => e.type === "created")?.service ?? "";
function uc(e, n) {
	switch (e.type) {
		case "queued": return {
			...e,
			queue: F(e.queue)
		};
		case "offered":
		case "assigned":
		case "concluded": return {
			...e,
			agent: _(e.agent)
		};
		case "transferred": {
			let { to: t } = e;
			return "step" in t ? {
				...e,
				to: { step: ee(t.step, lc(n)) }
			} : {
				...e,
				to: "agent" in t ? { agent: _(t.agent) } : { queue: F(t.queue) }
			};
		}
		case "disposition": return {
			...e,
			code: t(e.code)
		};
		default: return e;
	}
}
var dc = ["offered", "assigned"], el = (e, t) => {
	let n = ds(e, t);
	return n === void 0 ? dc.includes(e.type) ? null : ss(uc(e, t), t) : n;
};
function tl({ by: e, by_staff: t, by_integration: n }, r) {
	let i = r.parties.value.get(e ?? 0), a = i?.role ?? (t ? "agent" : n ? "integration" : "flow"), o = i?.nick || (t ? _(t) : n);
	return [a !== "flow" && (a !== "customer" || o !== "Customer") && o && k(o), j(`role.${a}`)].filter(Boolean).join(" · ");
}
// src/staff/parts/Choose.tsx
var nl = 50;
function $(e, t) {
	let n = D(t).split(/\s+/), r = e.filter(({ label: e, hint: t = "", value: r }) => {
		let i = D(`${e} ${t} ${r}`);
		return n.every((e) => i.includes(e));
	}), [i = ""] = n, a = D(t), o = ({ label: e }) => D(e) === a ? 0 : 1, s = ({ label: e }) => +!D(e).startsWith(i);
	return r.sort((e, t) => o(e) - o(t) || (e.group === t.group ? s(e) - s(t) : 0));
}
var rl = (e, t) => e.find(({ value: e }) => e === t) ?? e.find(({ value: e, label: n }) => [e, n].some((e) => D(e) === D(t)));
function il({ name: e, label: t, choices: n, text: r, onText: i, hint: a, trouble: o }) {
	let s = T(), l = c(null), u = c(null), d = g(!1), f = g(0), p = g(!1), m = !p.value && rl(n, r) !== void 0, h = $(n, m ? "" : r).slice(0, nl), _ = (e) => {
		d.value = e && n.length > 0, f.value = Math.max(0, m ? h.findIndex(({ label: e }) => e === r) : 0);
	}, v = (e) => e === r ? h[f.value] : $(n, e)[0], y = (e) => {
		e && i(e.label), p.value = !1, d.value = !1;
	};
	return C(() => {
		l.current && l.current.value !== r && (l.current.value = r);
	}, [r]), C(() => {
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
				for: s,
				children: t
			}),
			O("input", {
				ref: l,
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
					p.value = !0, i(e.value), _(!0), f.value = 0;
				},
				onClick: () => {
					p.value = !1, _(!0);
				},
				onBlur: () => _(!1),
				onKeyDown: (e) => {
					let t = {
						ArrowDown: 1,
						ArrowUp: -1
					}[e.key];
					if (t) d.value ? f.value = (f.value + t + h.length) % Math.max(1, h.length) : _(!0);
					else if (e.key === "Enter" && d.value && v(e.currentTarget.value)) y(v(e.currentTarget.value));
					else if (e.key === "Escape" && d.value) d.value = !1;
					else return;
					e.preventDefault(), e.stopPropagation();
				}
			}),
			O("div", {
				id: `${s}-list`,
				ref: u,
				popover: "manual",
				role: "listbox",
				"aria-label": t,
				class: "menu choices",
				children: [h.map((e, t) => O("div", {
					id: `${s}-${t}`,
					role: "option",
					tabIndex: -1,
					"aria-selected": t === f.value,
					"data-value": e.value,
					onPointerDown: (e) => e.preventDefault(),
					onClick: () => y(e),
					children: [O("span", {
						class: "cut",
						dir: "auto",
						children: e.label
					}), O("span", {
						class: "soft small-text cut",
						children: e.hint ?? e.group
					})]
				}, e.value + e.group)), h.length === 0 && O("div", {
					tabIndex: -1,
					class: "soft",
					role: "option",
					"aria-selected": "false",
					"aria-disabled": "true",
					children: j("choose.none")
				})]
			}),
			o && O("p", {
				class: "trouble",
				id: `${s}-trouble`,
				role: "alert",
				children: o
			})
		]
	});
}
// src/staff/parts/Tags.tsx
var al = 12;
function ol({ label: e, addLabel: t, tags: n, available: r, onChange: i, id: a }) {
	let o = g(""), c = r.filter((e) => !n.includes(e)).map((e) => ({
		value: e,
		label: s(e)
	})), l = i && c.length > 0;
	if (n.length === 0 && !l) return null;
	let d = $(c, o.value).slice(0, al), f = (e, t) => {
		e && (t.closest("[popover]")?.hidePopover(), o.value = "", i?.({ add: [e] }));
	};
	return O("div", {
		class: "tags",
		role: "group",
		"aria-label": e,
		children: [n.map((e) => O("span", {
			class: "chip",
			children: [s(e), i && O("button", {
				type: "button",
				"aria-label": j("tags.remove", { tag: s(e) }),
				onClick: () => i({ remove: [e] }),
				children: O(u, { size: "small" })
			})]
		}, e)), l && O(re, {
			...a ? { id: a } : {},
			label: t,
			icon: S,
			worded: !0,
			children: [
				O("input", {
					class: "field",
					"aria-label": j("tags.find"),
					placeholder: j("tags.find"),
					value: o.value,
					onInput: ({ currentTarget: e }) => o.value = e.value,
					onKeyDown: (e) => {
						e.key !== "Enter" || e.isComposing || (e.preventDefault(), f($(c, e.currentTarget.value)[0]?.value, e.currentTarget));
					}
				}),
				d.map(({ value: e, label: t }) => O(y, {
					bare: !0,
					small: !0,
					onClick: ({ currentTarget: t }) => f(e, t),
					children: t
				}, e)),
				d.length === 0 && O("p", {
					class: "soft",
					children: j("choose.none")
				})
			]
		})]
	});
}
// src/staff/record.ts
async function sl(e, t = "") {
	let { events: n } = await d("GET /v1/records/{session}/transcript", {
		path: { session: e },
		query: { through: t },
		timeoutMs: 6e4
	}), r = new oe({
		session: e,
		store: new nt("sessionStorage", "holdfast.past."),
		isMe: (e) => e.agent === E.peek()?.agent,
		token: () => E.peek()?.token ?? "",
		through: t,
		transmit: () => {},
		reconnect: () => {}
	});
	for (let e of n) r.receive({ event: e });
	return r;
}
export { on as C, st as D, I as E, ei as S, lt as T, aa as _, rl as a, U as b, tc as c, as as d, os as f, sa as g, J as h, $ as i, ls as l, da as m, ol as n, tl as o, no as p, il as r, el as s, sl as t, us as u, ta as v, nn as w, dr as x, q as y };
