import { $n as e, An as t, Ar as n, At as r, Br as i, Cn as a, Ct as o, D as s, Er as c, Et as l, Ft as u, Ir as d, Kn as f, Lr as p, Lt as m, Mn as h, Mr as g, Nr as _, O as v, On as y, P as b, Pt as x, Rn as S, Rr as C, S as w, Sr as T, St as E, Tt as ee, Ut as D, Vr as O, Wr as te, Xt as k, Yn as ne, _r as A, dr as re, dt as ie, er as ae, fn as j, fr as M, ft as N, gr as oe, hr as P, j as se, kn as F, lr as ce, nr as le, or as I, pn as L, pt as ue, rn as de, rr as et, sn as tt, vt as nt, w as rt, wn as it, wt as at, yr as R } from "./shared.js";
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
function z(e, { items: t }) {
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
	let { draft: t, onSend: n, onTyping: r, onKey: a, before: o, after: s, focus: c } = e, l = d(null), u = d(r);
	u.current = r;
	let f = _(() => new tn((e, t) => u.current?.(e, t)), []), m = t.value;
	p(() => {
		let { current: e } = l;
		e && (e.value !== m && (e.value = m), nn || (e.style.height = "auto", e.style.height = `${e.scrollHeight}px`));
	}, [m]), i(() => (c && !document.activeElement?.closest("[popover]") && l.current?.focus(), () => f.stop()), []);
	let h = () => {
		let e = l.current?.value.trimEnd() ?? "";
		e.trim() && (t.value = "", f.stop(), n(e), l.current?.focus());
	};
	return j("form", {
		id: e.formId,
		class: `composer ${e.class ?? ""}`,
		onSubmit: (e) => {
			e.preventDefault(), h();
		},
		children: [
			o,
			j("textarea", {
				ref: l,
				id: e.id,
				name: e.name ?? "text",
				rows: 1,
				disabled: e.disabled,
				dir: "auto",
				"aria-label": e.label ?? R("write.label"),
				placeholder: e.hint ?? R("write.hint"),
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
					!a?.(e) && ut(e) && (e.preventDefault(), h());
				}
			}),
			s ?? j(N, {
				type: "submit",
				primary: !0,
				iconLabel: R("write.send"),
				icon: tt,
				class: "send"
			})
		]
	});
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
var tr = /(?:[\p{L}\p{M}\p{N}-]{1,63}\.){1,8}\p{L}[\p{L}\p{M}\p{N}-]{1,62}|\d{1,3}(?:\.\d{1,3}){3}/gu, nr = /^[^.]+\.(?:pdf|docx?|xlsx?|pptx?|csv|txt|html?|php|json|js|png|jpe?g|gif)$/, rr = (e) => new URL(H(e) ?? "about:blank").hostname.replace(/^www\./, "");
function ir(e, t) {
	let { protocol: n, pathname: r } = new URL(t), i = n === "mailto:", a = e.normalize("NFKC").replace(/\p{Cf}/gu, "").toLowerCase(), o = r.toLowerCase();
	if (i && a.match(new RegExp(sn, "gu"))?.some((e) => e !== o)) return !0;
	let s = rr(i ? `https://${o.split("@").at(-1)}` : t);
	return !i && ar(a).some((e) => typeof e != "string" && rr(e.href) !== s) ? !0 : ((i ? a.replaceAll(o, " ") : a).replace(/(\.\p{L}{2,24})\/\S*/gu, "$1").match(tr) ?? []).some((e) => !nr.test(e) && !`.${s}`.endsWith(`.${rr(`https://${e}`)}`));
}
function ar(e) {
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
var U = g(null), or = 8, sr;
async function cr() {
	for (let e = 0; e < or && !U.peek(); e += 1) {
		let t = new URL(`assets/markdown.js${e ? `?retry=${Date.now()}` : ""}`, f).href;
		try {
			U.value = await import(t);
		} catch {
			await le(ae(e));
		}
	}
	sr = void 0;
}
function lr() {
	return U.peek() ? Promise.resolve() : sr ??= cr();
}
function ur({ href: e, dir: t, children: n }) {
	return j("a", {
		href: e,
		title: e,
		dir: t,
		target: "_blank",
		rel: "noopener noreferrer nofollow",
		children: n
	});
}
function W({ text: e }) {
	let t = _(() => ar(e), [e]);
	return j(O, { children: t.map((e, t) => typeof e == "string" ? e : j(ur, {
		href: e.href,
		dir: "ltr",
		children: e.text
	}, t)) });
}
function dr(e, t = !1) {
	if (typeof e == "string") return t ? e : j(W, { text: e });
	let { tag: n, children: r, value: i } = e, a = n === "a" && !t ? H(e.href ?? "") : null;
	if (n === "hr") return j("hr", {});
	if (a && ir(G(e), a)) {
		let t = j(ur, {
			href: a,
			dir: "ltr",
			children: a.replace(/^mailto:/, "")
		});
		return [
			G(e),
			" (",
			t,
			")"
		];
	}
	let o = r.map((e) => dr(e, t || a !== null));
	return a ? j(ur, {
		href: a,
		children: o
	}) : n === "a" ? t || !e.href || e.href === G(e) ? o : [o, ` (${e.href})`] : te(n, n === "code" || n === "pre" ? { dir: "ltr" } : { value: i }, o);
}
function ei({ text: e, markdown: t }) {
	let n = t ? U.value?.parse : void 0, r = _(() => n?.(e)?.map((e) => dr(e)) ?? j(W, { text: e }), [e, n]);
	return j("div", {
		class: "text",
		dir: "auto",
		children: r
	});
}
var G = (e) => typeof e == "string" ? e : e.children.map(G).join("") + ([
	"p",
	"li",
	"pre"
].includes(e.tag) ? " " : ""), ti = (e) => U.value?.parse(e)?.map(G).join("").trim() ?? e, ni = (e, t) => U.value?.toMarkup?.(e, t) ?? e;
// src/conversation/content/Choices.tsx
function ri({ content: e, given: t, pick: n }) {
	let { type: r, items: i, multiple: a, button: o } = e, s = lt(i, ({ section: e = "" }) => e), c = (e) => s.map(([t, n]) => j("div", {
		class: `picks ${r}`,
		...t ? {
			role: "group",
			"aria-label": t
		} : {},
		children: [t && j("b", {
			class: "section",
			children: t
		}), n.map(e)]
	}, t));
	return n ? a ? j("form", {
		class: "rich",
		onSubmit: (e) => {
			e.preventDefault();
			let t = new FormData(e.currentTarget).getAll("picked").map(String);
			t.length && q(() => n({ picked: t }))(e);
		},
		children: [c((e) => j("label", {
			class: "reply",
			children: [j("input", {
				type: "checkbox",
				name: "picked",
				value: e.id
			}), j(ii, { item: e })]
		}, e.id)), j(N, {
			type: "submit",
			primary: !0,
			children: o || R("write.send")
		})]
	}) : j("div", {
		class: "rich",
		children: c((e) => j("button", {
			type: "button",
			class: "reply",
			onClick: q(() => n({ picked: [e.id ?? ""] })),
			children: [j(ii, { item: e }), j(k, { mirror: !0 })]
		}, e.id))
	}) : j(O, { children: c((e) => j(K, {
		item: e,
		isPicked: !!t?.picked?.includes(e.id ?? "")
	}, e.id)) });
}
var ii = ({ item: { title: e, text: t } }) => j("span", {
	class: "grow",
	dir: "auto",
	children: [j("b", { children: e }), t && j("span", {
		class: "soft",
		children: t
	})]
});
function K({ item: e, isPicked: t }) {
	return j("span", {
		class: `reply ${t ? "picked" : ""}`,
		dir: "auto",
		title: e.text,
		children: [t && j(E, { size: "small" }), e.title]
	});
}
var q = (e) => ({ currentTarget: t }) => {
	let n = t instanceof Element ? t.closest(".roll") : null;
	e(), n?.focus({ preventScroll: !0 });
};
// src/conversation/content/Links.tsx
function ai({ content: e, pictures: t }) {
	return j("div", {
		class: "rich",
		children: e.items.map(({ title: n, text: r, image: i, url: a, file: o }, s) => j("div", {
			class: "slide",
			children: [
				t && j(li, { url: i ?? (e.type === "media" ? a : void 0) }),
				a ? j(ci, {
					url: a,
					title: n || si(a)
				}) : j(oi, {
					title: n,
					file: o
				}),
				r && j("span", {
					class: "soft",
					dir: "auto",
					children: j(W, { text: r })
				})
			]
		}, s))
	});
}
var oi = ({ title: e, file: t }) => j("span", {
	class: "row",
	"data-file": t,
	children: [j(u, {}), j("b", {
		dir: "auto",
		children: e
	})]
}), si = (e) => {
	let t = H(e);
	return t ? new URL(t).host : e;
};
function ci({ url: e, title: t }) {
	return /^https:\/\//i.test(e) ? j("a", {
		class: "reply",
		href: e,
		target: "_blank",
		rel: "noopener noreferrer nofollow",
		title: e,
		children: [
			j(m, { size: "small" }),
			j("span", {
				class: "grow",
				dir: "auto",
				children: t
			}),
			j(k, { mirror: !0 })
		]
	}) : j("span", {
		dir: "auto",
		children: t
	});
}
function li({ url: e }) {
	return !e || !/^https:\/\//i.test(e) ? null : j("img", {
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
var ui = {
	email: "email",
	phone: "tel",
	date: "date"
}, di = {
	email: "email",
	phone: "tel"
}, ea = ({ at: e = "", minutes: t }) => t ? `${P(e)} – ${P(Date.parse(e) + t * 6e4)}` : P(e), ta = {
	quick_replies: ri,
	list: ri,
	time: function({ content: e, given: t, pick: n }) {
		return j("div", {
			class: "rich",
			children: lt(e.items, ({ at: e = "" }) => ce(e)).map(([e, r]) => j("div", {
				class: "picks times",
				role: "group",
				"aria-label": e,
				children: [j("b", {
					class: "section",
					children: e
				}), r.map((e) => n ? j("button", {
					type: "button",
					class: "reply",
					title: M(e.at ?? ""),
					onClick: q(() => n({ picked: [e.id ?? ""] })),
					children: ea(e)
				}, e.id) : j(K, {
					item: { title: ea(e) },
					isPicked: !!t?.picked?.includes(e.id ?? "")
				}, e.id))]
			}, e))
		});
	},
	cards: 
	// src/conversation/content/Cards.tsx
	function({ content: e, given: t, pick: n, pictures: r }) {
		return j("ul", {
			class: "deck",
			children: e.items.map(({ title: e, text: i, image: a, actions: o = [] }, s) => j("li", {
				class: "slide",
				children: [
					r && j(li, { url: a }),
					j("b", {
						dir: "auto",
						children: e
					}),
					i && j("span", {
						class: "soft",
						dir: "auto",
						children: j(W, { text: i })
					}),
					o.map(({ id: e = "", title: r = "", url: i }) => i ? j(ci, {
						url: i,
						title: r
					}, r) : n ? j("button", {
						type: "button",
						class: "reply",
						onClick: q(() => n({ picked: [e] })),
						children: r
					}, e) : j(K, {
						item: { title: r },
						isPicked: !!t?.picked?.includes(e)
					}, e))
				]
			}, s))
		});
	},
	form: function({ content: e, given: t, pick: n }) {
		let { items: r, button: i } = e;
		return n ? j("form", {
			class: "rich slide",
			onSubmit: (e) => {
				e.preventDefault();
				let t = [...new FormData(e.currentTarget)].map(([e, t]) => [e, String(t).trim()]), r = Object.fromEntries(t.filter(([, e]) => e));
				Object.keys(r).length && q(() => n({ values: r }))(e);
			},
			children: [r.map(({ id: e = "", title: t, text: n, input: r = "text", required: i = !1, choices: a }) => j(ue, {
				name: e,
				label: t,
				hint: n ?? (i ? void 0 : R("form.optional")),
				required: i,
				type: ui[r] ?? "text",
				inputMode: r === "number" ? "decimal" : void 0,
				autocomplete: di[r] ?? "on",
				choices: r === "choice" ? a?.map((e) => ({
					value: e,
					label: e
				})) : void 0,
				emptyLabel: R("form.choose")
			}, e)), j(N, {
				type: "submit",
				primary: !0,
				children: i || R("write.send")
			})]
		}) : j("dl", {
			class: "filled",
			children: r.map(({ id: e = "", title: n }) => j("div", { children: [j("dt", {
				dir: "auto",
				children: n
			}), j("dd", {
				dir: "auto",
				children: t?.values?.[e] ?? "…"
			})] }, e))
		});
	},
	link: ai,
	media: ai
};
function J({ content: e, given: t, pick: n, pictures: r = !1 }) {
	let i = ta[e.type];
	return i ? j(i, {
		content: e,
		given: t,
		pick: n,
		pictures: r
	}) : null;
}
function na({ event: e, model: t, customer: n }) {
	let { content: r, seq: i } = e;
	if (!r) return null;
	let a = t.outbox.value.find(({ frame: e, state: t }) => e.answer?.to === i && t !== "refused"), o = t.answers.value.get(i) ?? a?.frame.answer;
	if (!n) return j(J, {
		content: r,
		given: o
	});
	let s = n === "over" || !!o || r.type === "quick_replies" && t.events.value.some((e) => e.seq > i && e.type === "message" && t.isMine(e.by));
	return s && ![
		"cards",
		"link",
		"media"
	].includes(r.type) ? null : j(J, {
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
function ra({ model: e, audience: t = "all", low: n = !1 }) {
	let { files: r } = e, a = d(null), o = !!r?.limits.value?.allowed, s = d(t);
	return s.current = t, i(() => void r?.loadLimits(), [r]), i(() => {
		let e = a.current?.closest("section");
		if (r && e && o) return aa(e, (e) => r.add(e, s.current));
	}, [r, o]), !r || !o ? null : j(O, { children: [j("input", {
		ref: a,
		type: "file",
		hidden: !0,
		multiple: !0,
		accept: r.limits.value?.types.join(","),
		onChange: ({ currentTarget: e }) => {
			r.add(e.files ?? [], t), e.value = "";
		}
	}), j(N, {
		bare: !0,
		small: n,
		class: "attach",
		iconLabel: R("file.send"),
		icon: at,
		onClick: () => a.current?.click()
	})] });
}
var ia = (e) => [...e?.files ?? []];
function aa(e, t) {
	let n = new AbortController(), r = (t, r) => e.addEventListener(t, r, { signal: n.signal }), i = (t) => e.classList.toggle("drops", t);
	return r("paste", (e) => {
		let n = ia(e.clipboardData);
		n.length && !e.clipboardData?.types.includes("text/plain") && (e.preventDefault(), t(n));
	}), r("dragover", (e) => {
		e.dataTransfer?.types.includes("Files") && (e.preventDefault(), i(!0));
	}), r("dragleave", (t) => {
		e.contains(t.relatedTarget) || i(!1);
	}), r("drop", (e) => {
		i(!1);
		let n = ia(e.dataTransfer);
		n.length && (e.preventDefault(), t(n));
	}), () => {
		i(!1), n.abort();
	};
}
// src/conversation/files/Uploads.tsx
var oa = [
	410,
	413,
	415,
	422
];
function sa({ model: e }) {
	let { files: t } = e;
	return t?.uploads.value.length ? j("div", {
		class: "pending files",
		role: "group",
		"aria-label": R("file.pending"),
		children: t.uploads.value.map((t) => j(ca, {
			upload: t,
			model: e
		}, t.id))
	}) : null;
}
function ca({ upload: { id: e, file: t, sent: n, audience: r, error: i }, model: a }) {
	let o = T(t.name), s = () => a.files?.cancel(e);
	return j("div", {
		class: `message mine last ${i ? "refused" : "sending"} ${r === "all" ? "" : "hushed"}`,
		children: [j("div", {
			class: "what file",
			children: [
				j(u, { size: "large" }),
				j("span", {
					class: "cut grow",
					dir: "auto",
					children: t.name
				}),
				!i && j(N, {
					bare: !0,
					small: !0,
					class: "drop",
					iconLabel: R("file.cancel", { file: o }),
					icon: l,
					onClick: s
				}),
				!i && j("progress", {
					max: t.size || 1,
					value: n,
					"aria-label": R("file.progress", { file: o })
				})
			]
		}), i ? j("div", {
			class: "why",
			role: "alert",
			children: [
				j("p", { children: oe(i) }),
				!oa.includes(i.status ?? 0) && j(N, {
					onClick: () => a.files?.retry(e),
					children: R("file.again")
				}),
				j(N, {
					bare: !0,
					onClick: s,
					children: R("talk.throwAway")
				})
			]
		}) : j("span", {
			class: "at",
			children: t.size > 0 && R("file.sent", {
				sent: A(n),
				all: A(t.size)
			})
		})]
	});
}
// src/conversation/Pending.tsx
function la({ model: e, onEdit: t, explain: n = oe, describeWrite: r = () => "", actions: i, id: a }) {
	let o = e.outbox.value.filter(({ frame: e, state: t }) => e.op === "send" || e.op === "note" || t === "refused" && e.kind !== "read");
	return j("div", {
		class: "pending",
		id: a,
		role: "group",
		"aria-label": R("talk.pending"),
		children: o.map((a) => {
			let o = a.frame.text ?? r(a), s = a.state === "refused";
			return j("div", {
				class: `message mine last ${a.state}`,
				"data-id": a.frame.id,
				children: [
					j("div", {
						class: "what",
						...s ? { tabIndex: 0 } : {},
						children: j("p", {
							class: "text",
							dir: "auto",
							children: j(W, { text: a.frame.content ? z(o, a.frame.content) : o })
						})
					}),
					s ? j(ua, {
						entry: a,
						reason: n(a.refusal ?? {}, a),
						model: e,
						onEdit: t
					}) : j("span", {
						class: "at state",
						children: [j(ee, { size: "small" }), R("talk.sending")]
					}),
					i?.(a)
				]
			}, a.frame.id);
		})
	});
}
function ua({ entry: e, reason: t, model: n, onEdit: r }) {
	return j("div", {
		class: "why",
		role: "alert",
		children: [
			j("p", { children: t }),
			e.frame.text !== void 0 && j(N, {
				class: "take-back",
				onClick: () => r(n.withdraw(e), e),
				children: R("talk.takeBack")
			}),
			j(N, {
				bare: !0,
				class: "throw-away",
				onClick: () => n.withdraw(e),
				children: R("talk.throwAway")
			})
		]
	});
}
// src/conversation/timeline/describe.ts
var da = {
	empty: "talk.endedEmpty",
	longest_wait: "talk.endedWait",
	idle: "talk.endedIdle"
};
function Y(e) {
	return T(e?.nick || R("talk.someone"));
}
var eo = (e, t) => {
	let n = (e, n) => {
		let r = t.party(n);
		return t.isMine(n) || !r || r.role === "flow" ? null : R(e, { name: Y(r) });
	};
	switch (e.type) {
		case "joined": return n("talk.joined", e.party.party);
		case "left": return e.reason === "closed" ? null : n("talk.left", e.party);
		case "away": return n("talk.away", e.party);
		case "back": return n("talk.back", e.party);
		case "message_deleted": return R("talk.retracted");
		case "closed": return R(da[e.why] ?? "talk.ended");
		case "notice": return e.kind === "nick" ? R("talk.renamed", { name: T(e.nick) }) : e.kind === "file" ? R("talk.file", {
			name: Y(t.party(e.by)),
			file: T(e.name)
		}) : (e.kind, null);
		default: return e.type, null;
	}
};
// src/conversation/TypingIndicator.tsx
function to({ model: e }) {
	return j("div", {
		class: "writing",
		children: [...e.typists.value].map(([t, n]) => {
			let r = e.parties.value.get(t);
			return j("div", {
				class: "message theirs last",
				children: [j(ie, {
					name: r?.nick ?? "",
					highlighted: r?.role !== "customer"
				}), j("div", {
					class: "what",
					children: [j("span", {
						class: "unseen",
						children: R("talk.typing", { name: Y(r) })
					}), n ? j("span", {
						class: "preview",
						dir: "auto",
						children: n
					}) : j("span", {
						class: "dots",
						"aria-hidden": "true",
						children: [
							j("i", {}),
							j("i", {}),
							j("i", {})
						]
					})]
				})]
			}, t);
		})
	});
}
// src/conversation/timeline/Author.tsx
function no({ label: e, by: t, model: n }) {
	return e ? j("p", {
		class: "author",
		children: e
	}) : j("span", {
		class: "unseen",
		children: [n.isMine(t) ? R("talk.you") : Y(n.parties.value.get(t ?? 0)), ": "]
	});
}
// src/conversation/text/Tables.tsx
var ro = /((?:^[^\t\n]*\t.*(?:\n|$)){2,})/m;
function io({ text: e }) {
	let t = (e) => j("tr", { children: e.match(/[^\t]*\t|[^\t]+/g)?.map((e, t) => j("td", { children: j(W, { text: e }) }, t)) });
	return j("div", {
		class: "text",
		dir: "auto",
		children: e.split(ro).map((e, n) => n % 2 == 1 && /\S\t/.test(e) ? j("table", { children: j("tbody", { children: e.match(/[^\n]*\n|[^\n]+/g)?.map(t) }) }, n) : j(W, { text: e }, n))
	});
}
// src/conversation/timeline/Message.tsx
function ao({ event: e, model: t, original: n, shown: r = e.text }) {
	let i = n && t.originals.value.get(e.seq), a = t.party(e.by)?.role, o = e.by === void 0 || a !== void 0 && a !== "customer", s = e.type === "message" && e.email, c = i ? i.text : r || (s ? "…" : "");
	return j(O, { children: [s && !o ? j(io, { text: c }) : j(ei, {
		text: c,
		markdown: o
	}), i && j("p", {
		class: "original",
		children: n(i.until)
	})] });
}
var oo = ({ at: e }) => j("time", {
	dateTime: e,
	title: M(e),
	children: P(e)
});
function so({ row: e, model: t, customer: n, whisper: r, author: i, original: a }) {
	let { event: o, mine: s, last: c } = e;
	if (r !== null) return j(lo, {
		event: o,
		to: r,
		model: t,
		original: a
	});
	let l = t.parties.value.get(o.by ?? 0), u = o.type === "message" ? o.content : void 0, d = o.type === "message" && j(na, {
		event: o,
		model: t,
		customer: n
	}), f = !l || l.role === "bot" || l.role === "flow", p = s ? "mine" : `theirs ${!l || l.role === "flow" ? "system" : l.role}`;
	return j("div", {
		class: `message ${p} ${c ? "last" : ""}`,
		"data-seq": o.seq,
		"data-id": o.id,
		children: [
			!s && (c ? j(ie, {
				name: l?.nick ?? "",
				highlighted: !f,
				...f ? { icon: nt } : {}
			}) : j("span", { class: "face none" })),
			j("div", {
				class: "what",
				children: [
					j(no, {
						label: i,
						by: o.by,
						model: t
					}),
					j(ao, {
						event: o,
						model: t,
						original: a,
						shown: u ? z(o.text, u) : b(o)
					}),
					!n && d
				]
			}),
			n && d,
			j("span", {
				class: "at",
				children: [s && j(co, {
					seq: o.seq,
					model: t
				}), j(oo, { at: o.at })]
			})
		]
	});
}
function co({ seq: e, model: t }) {
	let n = t.read.value >= e;
	return j(O, { children: [j(n ? o : E, { size: "small" }), j("span", {
		class: "mark",
		children: R(n ? "talk.read" : "talk.sent")
	})] });
}
function lo({ event: e, to: t, ...n }) {
	return j("div", {
		class: `message whisper ${e.type}`,
		"data-seq": e.seq,
		"data-id": e.id,
		children: [
			j(x, {}),
			j("div", {
				class: "what",
				children: [j("b", { children: t }), j(ao, {
					event: e,
					...n
				})]
			}),
			j("span", {
				class: "at",
				children: j(oo, { at: e.at })
			})
		]
	});
}
function uo({ event: e, model: t }) {
	let { url: n } = e;
	return j("p", {
		class: "event",
		"data-seq": e.seq,
		children: [
			R("talk.shared", { name: t.isMine(e.by) ? R("talk.you") : Y(t.parties.value.get(e.by ?? 0)) }),
			" ",
			/^https?:\/\//i.test(n) ? j("a", {
				href: n,
				target: "_blank",
				rel: "noopener noreferrer nofollow",
				dir: "auto",
				children: n
			}) : j("span", {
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
function ts({ event: e, model: t, isGone: n, whisper: i, author: a, isStaff: o, children: s }) {
	let { name: l, bytes: d, mime: f, seq: p, by: m, at: h } = e, g = t.isMine(m), _ = c(!1), v = () => t.files?.link(p, !0).then(({ url: e }) => {
		_.value = !1, location.assign(`${e}?download=1`);
	}, () => _.value = !0), y = es.includes(f) && !!t.files && !_.value;
	return j("div", {
		class: `message shared last ${i ? "whisper" : g ? "mine" : `theirs ${t.party(m)?.role ?? ""}`}`,
		"data-seq": p,
		"data-id": e.id,
		children: [
			i && j(x, {}),
			!i && !g && j(ie, {
				name: t.party(m)?.nick ?? "",
				highlighted: !0
			}),
			j("div", {
				class: `what ${y && !n ? "picture" : "file"}`,
				children: [
					i ? j("b", { children: i }) : j(no, {
						label: a,
						by: m,
						model: t
					}),
					n ? j("p", {
						class: "soft",
						children: R("file.gone", { file: T(l) })
					}) : y ? j(ns, {
						seq: p,
						name: l,
						model: t,
						onError: () => _.value = !0
					}) : j("button", {
						type: "button",
						class: "open",
						onClick: v,
						disabled: !t.files,
						children: [
							j(u, { size: "large" }),
							j("span", {
								class: "cut",
								dir: "auto",
								children: l
							}),
							j("span", {
								class: "soft",
								children: A(d)
							}),
							t.files && j(r, {}),
							t.files && j("span", {
								class: "unseen",
								children: R("file.save")
							})
						]
					}),
					s,
					_.value && !n && j("p", {
						class: "trouble",
						children: R("file.trouble")
					})
				]
			}),
			j("span", {
				class: "at",
				children: [
					g && !i && !n && j(co, {
						seq: p,
						model: t
					}),
					j("time", {
						dateTime: h,
						title: M(h),
						children: P(h)
					}),
					!n && t.files?.through === "" && (g || o) && j(rs, {
						seq: p,
						name: l,
						model: t
					})
				]
			})
		]
	});
}
function ns({ seq: e, name: t, model: n, onError: r }) {
	let a = c(""), o = c(0), s = (t) => n.files?.link(e, t).then((e) => a.value = e.url, r);
	i(() => void s(!1), [e]);
	let l = (t) => {
		if (t.button > 1) return;
		t.preventDefault();
		let i = window.open("about:blank");
		i && (i.opener = null), n.files?.link(e, !0).then((e) => i ? i.location.replace(e.url) : location.assign(`${e.url}?download=1`), () => {
			i?.close(), r();
		});
	}, u = () => n.files?.link(e).then((e) => a.value = e.url, () => {});
	return j("a", {
		href: a.value || void 0,
		target: "_blank",
		rel: "noopener noreferrer",
		onClick: l,
		onAuxClick: l,
		onPointerEnter: u,
		onFocus: u,
		"aria-label": R("file.open", { file: T(t) }),
		children: j("img", {
			src: a.value || void 0,
			alt: t,
			onLoad: () => o.value = 0,
			onError: () => {
				a.value && (o.value += 1, o.value > 1 ? r() : s(!0));
			}
		})
	});
}
function rs({ seq: e, name: t, model: n }) {
	let r = c(!1), i = () => r.value = !1;
	return j(O, { children: [j(N, {
		bare: !0,
		small: !0,
		iconLabel: R("file.options", { file: T(t) }),
		icon: D,
		"aria-expanded": r.value,
		onClick: () => r.value = !r.value
	}), r.value && j(N, {
		small: !0,
		class: "delete",
		onClick: () => n.files?.remove(e).catch(i),
		children: R("file.sure")
	})] });
}
// src/conversation/timeline/Day.tsx
var is = g(Date.now());
setInterval(() => {
	new Date().getDate() !== new Date(is.value).getDate() && (is.value = Date.now());
}, 3e4);
function as({ at: e }) {
	return j("p", {
		class: "day",
		children: ce(e, is.value)
	});
}
// src/conversation/timeline/rows.ts
var X = (e) => `e${e.seq}`;
function os(e, { model: t, describe: n, unread: r }) {
	let i = [], a = new Set(e.flatMap((e) => e.type === "file_gone" ? [e.of] : [])), o;
	for (let s of e) {
		let e = ss(s, t, n, a);
		e && (o && re(o.at, s.at) === 0 || i.push({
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
function us({ model: t, events: r = t.events, Row: a = ds, fold: o = (e) => e, describe: s = eo, whisper: l, author: u, original: f, customer: m, unread: h, pinned: g = 0, id: v, children: y }) {
	let b = d(null), x = d(!0), S = d(0), C = d(0), w = c(Z), T = !!m, E = _(() => n(() => (t.parties.value, o(os(T ? e(r.value) : r.value, {
		model: t,
		describe: (e) => s(e, t),
		unread: h
	})))), [
		t,
		r,
		s,
		h,
		T
	]), ee = _(() => n(() => t.outbox.value.findLast(({ frame: e }) => e.op === "send")?.n), [t]).value, D = E.value.slice(-w.value - g), O = D.length < E.value.length, te = () => {
		let { current: e } = b;
		e && x.current && !g && (e.scrollTop = e.scrollHeight);
	}, k = () => {
		let { current: e } = b;
		e && O && (C.current = e.scrollHeight - e.scrollTop, w.value += Z);
	};
	return p(() => {
		b.current && C.current && (b.current.scrollTop = b.current.scrollHeight - C.current), C.current = 0;
	}, [w.value]), p(() => {
		ee && (x.current = !0);
	}, [ee]), p(te), p(() => void lr(), []), i(() => {
		let { current: e } = b;
		if (!e) return;
		let t = new ResizeObserver(te);
		t.observe(e);
		for (let n of e.children) t.observe(n);
		return () => t.disconnect();
	}, [g]), j("section", {
		class: "roll",
		ref: b,
		onScroll: () => {
			let { current: e } = b;
			if (!e) return;
			let t = e.scrollTop < S.current;
			S.current = e.scrollTop;
			let n = e.scrollHeight - e.scrollTop - e.clientHeight < ls;
			x.current = n || x.current && !t, e.scrollTop < ls ? k() : x.current && w.value > Z && (w.value = Z);
		},
		tabIndex: 0,
		role: "group",
		"aria-label": R("talk.messages"),
		children: j("div", {
			class: u ? "flow authored" : "flow",
			children: [
				O && j("button", {
					type: "button",
					class: "button bare earlier",
					onClick: k,
					children: R("talk.earlier")
				}),
				j("div", {
					class: "log",
					id: v,
					role: "log",
					"aria-label": R("talk.messages"),
					"aria-relevant": "additions",
					children: D.map((e) => j(a, {
						row: e,
						model: t,
						whisper: l,
						author: u,
						original: f,
						customer: m
					}, e.key))
				}),
				y
			]
		})
	});
}
function ds({ row: e, model: t, whisper: n, author: r, original: i, customer: a }) {
	switch (e.kind) {
		case "day": return j(as, { at: e.at });
		case "new": return j("p", {
			class: "fresh",
			children: R("talk.new")
		});
		case "line": return j("p", {
			class: `event ${e.event.type}`,
			"data-seq": e.event.seq,
			children: e.text
		});
		case "link": return j(uo, {
			event: e.event,
			model: t
		});
		case "file": return j(ts, {
			event: e.event,
			isGone: e.isGone,
			model: t,
			isStaff: !!n,
			author: r?.(e.event, t),
			whisper: n?.(e, t) ?? null
		});
		case "message": return j(so, {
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
		case "queued": return I("event.queued", { queue: e.queue });
		case "offered": return I("event.offered", { agent: e.agent });
		case "assigned": return I("event.assigned", { agent: e.agent });
		case "concluded": return I("event.concluded", { agent: e.agent });
		case "transferred": return I("event.transferred", { to: Object.values(e.to).join() });
		case "disposition": return I("event.disposition", { code: e.code });
		case "data": return I("event.data", { data: nc(e.set) });
		case "idle_alert": return I("event.idle");
		case "stopped": return I("event.stopped");
		default: return e.type, eo(e, t);
	}
};
function tc(e) {
	let t = et(e.replace(/^(customer|system)\./, "").replace(/[.-]/g, " "));
	return e.startsWith("customer.") ? I("event.customerData", { name: T(t) }) : t;
}
var nc = (e = {}) => Object.entries(e).map(([e, t]) => `${tc(e)} = ${T(String(t))}`).join(", "), rc = (e) => I("talk.original", { time: P(e) });
function ic(e, t) {
	let n = t.party(e.by), r = e.by_staff ?? e.by_integration, i = !n && r ? T(e.by_staff ? L(r) : r) : Y(n);
	return e.type === "note" ? n || r ? I("event.toColleagues", { name: i }) : I("event.note") : typeof e.audience == "object" ? I("event.toOne", {
		name: i,
		only: Y(t.party(e.audience.only))
	}) : e.audience === "staff" ? I("event.toColleagues", { name: i }) : e.audience === "supervisors" ? I("event.toSupervisors", { name: i }) : null;
}
// src/staff/describeCenter.ts
function ac(e, n) {
	switch (e.type) {
		case "identified": return el(e, n);
		case "consult_requested": {
			let t = cc(e, n), r = I(`event.invited.${e.mode}`, {
				from: t,
				to: sc(e.target)
			});
			return e.note ? `${r}: ${T(e.note)}` : r;
		}
		case "consult_offered":
		case "consult_offer_ended": return null;
		case "consult_accepted": return lc(e, n)?.mode === "consult" ? I("event.consultBegan", { name: L(e.agent) }) : null;
		case "consult_ended": return nl(e, n);
		case "parked": {
			let n = I(e.on_due === "close" ? "event.parkedToClose" : "event.parked", { due: M(e.due) });
			return e.workbin && !e.workbin.startsWith("agent:") ? `${n} (${t(e.workbin)})` : n;
		}
		case "unparked": return e.why === "pull" ? null : I(e.why === "message" || e.why === "due" ? `event.unparked.${e.why}` : "event.unparked");
		case "inbox_changed": return e.why !== "entered" && e.why !== "assigned" ? null : e.assignee ? I("event.assigned", { agent: L(e.assignee) }) : I("event.inInbox");
		case "seen": return null;
		case "tags_changed": {
			let t = [...e.added.map((e) => `+${F(e)}`), ...e.removed.map((e) => `−${F(e)}`)];
			return I(e.of === "contact" ? "event.contactTags" : "event.tags", { changes: t.join(", ") });
		}
		case "reply_deadline_missed": return I(e.kind === "next_reply" ? "event.missedNextReply" : "event.missedFirstReply");
		case "follow_up_resolved": return e.replied_in ? I("event.followedUp") : I("event.followUpDismissed", { name: cc(e, n) });
		default: return e.type, oc(e, n);
	}
}
function oc(e, t) {
	if (e.type === "assigned" && e.via) return I(e.via === "warm" ? "event.warmTransfer" : "event.taken", { name: L(e.agent) });
	if (e.type === "concluded" && (e.why === "parked" || e.why === "transferred" && uc(e, t)) || e.type === "joined" && dc(e.party, t) || e.type === "left" && dc(t.party(e.party), t)) return null;
}
var sc = (e) => T("agent" in e ? L(e.agent) : a(e.queue));
function cc({ by: e, by_staff: t, by_integration: n }, r) {
	return T(r.party(e)?.nick || (t ? L(t) : n) || I("role.system"));
}
function Q(e, t, n) {
	return e.events.peek().findLast((e) => e.type === t && n(e));
}
var lc = ({ consult: e }, t) => Q(t, "consult_requested", ({ seq: t }) => t === e), uc = ({ seq: e }, t) => Q(t, "assigned", (t) => t.seq === e + 1)?.via !== void 0, dc = (e, t) => e?.audience === "staff" && Q(t, "consult_accepted", ({ agent: t }) => t === e.agent) !== void 0;
function el(e, t) {
	let n = Q(t, "identified", ({ seq: t }) => t < e.seq);
	return n ? n.contact_id === e.contact_id ? null : I("event.relinked") : I(e.verified ? "event.identifiedVerified" : "event.identified");
}
var tl = {
	declined: "event.invitationDeclined",
	timed_out: "event.invitationTimedOut",
	unavailable: "event.invitationUnavailable"
};
function nl(e, t) {
	let n = lc(e, t);
	if (!n || e.why === "assigned" || e.why === "replaced") return null;
	let r = Q(t, "consult_accepted", ({ consult: t }) => t === e.consult);
	return r ? n.mode === "consult" ? I("event.consultEnded", { name: L(r.agent) }) : null : I(tl[e.why] ?? "event.invitationCancelled", { name: sc(n.target) });
}
// src/staff/describe.ts
var rl = ({ events: e }) => e.peek().find((e) => e.type === "created")?.service ?? "";
function il(e, t) {
	switch (e.type) {
		case "queued": return {
			...e,
			queue: a(e.queue)
		};
		case "offered":
		case "assigned":
		case "concluded": return {
			...e,
			agent: L(e.agent)
		};
		case "transferred": {
			let { to: n } = e;
			return "step" in n ? {
				...e,
				to: { step: y(n.step, rl(t)) }
			} : {
				...e,
				to: "agent" in n ? { agent: L(n.agent) } : { queue: a(n.queue) }
			};
		}
		case "disposition": return {
			...e,
			code: it(e.code)
		};
		default: return e;
	}
}
var al = ["offered", "assigned"], ol = (e, t) => {
	let n = ac(e, t);
	return n === void 0 ? e.type === "data" && e.set?.["system.deferred"] ? rt(e.set) : e.type === "data" && e.set?.["system.knowledge"] || al.includes(e.type) ? null : ec(il(e, t), t) : n;
};
function sl({ by: e, by_staff: t, by_integration: n }, r) {
	let i = r.parties.value.get(e ?? 0), a = i?.role ?? (t ? "agent" : n ? "integration" : "flow"), o = i?.nick || (t ? L(t) : n);
	return [a !== "flow" && (a !== "customer" || s(o)) && o && T(o), I(`role.${a}`)].filter(Boolean).join(" · ");
}
// src/staff/record.ts
async function cl(e, t = "") {
	return (await h("GET /v1/records/{session}/transcript", {
		path: { session: e },
		query: { through: t },
		timeoutMs: 6e4
	})).events;
}
var ll = (e, t) => new se({
	session: e,
	store: new ne("sessionStorage", "holdfast.past."),
	isMe: (e) => e.agent === S.peek()?.agent,
	token: () => S.peek()?.token ?? "",
	transmit: () => {},
	reconnect: () => {},
	...t
});
async function ul(e, t = "") {
	let n = await cl(e, t), r = ll(e, { through: t });
	for (let e of n) r.receive({ event: e });
	return r.flush(), r;
}
// src/staff/parts/Choose.tsx
var dl = 50;
function $(e, t) {
	let n = w(t).split(/\s+/), r = e.filter(({ label: e, hint: t = "", value: r }) => {
		let i = w(`${e} ${t} ${r}`);
		return n.every((e) => i.includes(e));
	}), [i = ""] = n, a = w(t), o = ({ label: e }) => w(e) === a ? 0 : 1, s = ({ label: e }) => +!w(e).startsWith(i);
	return r.sort((e, t) => o(e) - o(t) || (e.group === t.group ? s(e) - s(t) : 0));
}
var eu = (e, t) => e.find(({ value: e }) => e === t) ?? e.find(({ value: e, label: n }) => [e, n].some((e) => w(e) === w(t)));
function tu({ name: e, label: t, choices: n, text: r, onText: i, hint: a, trouble: o }) {
	let s = C(), l = d(null), u = d(null), f = c(!1), m = c(0), h = c(!1), g = !h.value && eu(n, r) !== void 0, _ = $(n, g ? "" : r).slice(0, dl), v = (e) => {
		f.value = e && n.length > 0, m.value = Math.max(0, g ? _.findIndex(({ label: e }) => e === r) : 0);
	}, y = (e) => e === r ? _[m.value] : $(n, e)[0], b = (e) => {
		e && i(e.label), h.value = !1, f.value = !1;
	};
	return p(() => {
		l.current && l.current.value !== r && (l.current.value = r);
	}, [r]), p(() => {
		let { current: e } = u, { current: t } = l;
		if (!e || !t || (e.togglePopover(f.value), !f.value)) return;
		let n = t.getBoundingClientRect(), r = n.bottom + e.offsetHeight + 8 < innerHeight;
		Object.assign(e.style, {
			left: `${n.left}px`,
			width: `${n.width}px`,
			top: `${r ? n.bottom + 4 : Math.max(8, n.top - e.offsetHeight - 4)}px`
		}), e.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" });
	}), j("div", {
		class: "labelled choose",
		children: [
			j("label", {
				class: "label",
				for: s,
				children: t
			}),
			j("input", {
				ref: l,
				id: s,
				name: e,
				class: "field",
				role: "combobox",
				autocomplete: "off",
				dir: "auto",
				placeholder: a,
				"aria-expanded": f.value,
				"aria-controls": `${s}-list`,
				"aria-autocomplete": "list",
				"aria-activedescendant": f.value && _[m.value] ? `${s}-${m.value}` : void 0,
				"aria-invalid": o ? !0 : void 0,
				"aria-describedby": o ? `${s}-trouble` : void 0,
				onInput: ({ currentTarget: e }) => {
					h.value = !0, i(e.value), v(!0), m.value = 0;
				},
				onClick: () => {
					h.value = !1, v(!0);
				},
				onBlur: () => v(!1),
				onKeyDown: (e) => {
					let t = {
						ArrowDown: 1,
						ArrowUp: -1
					}[e.key];
					if (t) f.value ? m.value = (m.value + t + _.length) % Math.max(1, _.length) : v(!0);
					else if (e.key === "Enter" && f.value && y(e.currentTarget.value)) b(y(e.currentTarget.value));
					else if (e.key === "Escape" && f.value) f.value = !1;
					else return;
					e.preventDefault(), e.stopPropagation();
				}
			}),
			j("div", {
				id: `${s}-list`,
				ref: u,
				popover: "manual",
				role: "listbox",
				"aria-label": t,
				class: "menu choices",
				children: [_.map((e, t) => j("div", {
					id: `${s}-${t}`,
					role: "option",
					tabIndex: -1,
					"aria-selected": t === m.value,
					"data-value": e.value,
					onPointerDown: (e) => e.preventDefault(),
					onClick: () => b(e),
					children: [j("span", {
						class: "cut",
						dir: "auto",
						children: e.label
					}), j("span", {
						class: "soft small-text cut",
						children: e.status || (e.hint ?? e.group)
					})]
				}, e.value + e.group)), _.length === 0 && j("div", {
					tabIndex: -1,
					class: "soft",
					role: "option",
					"aria-selected": "false",
					"aria-disabled": "true",
					children: I("choose.none")
				})]
			}),
			o && j("p", {
				class: "trouble",
				id: `${s}-trouble`,
				role: "alert",
				children: o
			})
		]
	});
}
// src/staff/parts/Tags.tsx
var nu = 12;
function ru({ label: e, addLabel: t, tags: n, available: r, onChange: i, id: a }) {
	let o = c(""), s = r.filter((e) => !n.includes(e)).map((e) => ({
		value: e,
		label: F(e)
	})), u = i && s.length > 0;
	if (n.length === 0 && !u) return null;
	let d = $(s, o.value).slice(0, nu), f = (e, t) => {
		e && (t.closest("[popover]")?.hidePopover(), o.value = "", i?.({ add: [e] }));
	};
	return j("div", {
		class: "tags",
		role: "group",
		"aria-label": e,
		children: [n.map((e) => j("span", {
			class: "chip",
			children: [F(e), i && j("button", {
				type: "button",
				"aria-label": I("tags.remove", { tag: F(e) }),
				onClick: () => i({ remove: [e] }),
				children: j(l, { size: "small" })
			})]
		}, e)), u && j(v, {
			...a ? { id: a } : {},
			label: t,
			icon: de,
			worded: !0,
			children: [
				j("input", {
					class: "field",
					"aria-label": I("tags.find"),
					placeholder: I("tags.find"),
					value: o.value,
					onInput: ({ currentTarget: e }) => o.value = e.value,
					onKeyDown: (e) => {
						e.key !== "Enter" || e.isComposing || (e.preventDefault(), f($(s, e.currentTarget.value)[0]?.value, e.currentTarget));
					}
				}),
				d.map(({ value: e, label: t }) => j(N, {
					bare: !0,
					small: !0,
					onClick: ({ currentTarget: t }) => f(e, t),
					children: t
				}, e)),
				d.length === 0 && j("p", {
					class: "soft",
					children: I("choose.none")
				})
			]
		})]
	});
}
export { z as A, W as C, ti as D, lr as E, rn as O, J as S, ni as T, to as _, cl as a, sa as b, sl as c, tc as d, rc as f, ts as g, ds as h, eu as i, ct as j, ut as k, ol as l, us as m, tu as n, ul as o, ic as p, $ as r, ll as s, ru as t, sc as u, Y as v, ei as w, ra as x, la as y };
