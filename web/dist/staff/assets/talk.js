import { $ as e, $t as t, A as n, An as r, B as i, F as a, Fn as o, H as s, Hn as c, In as l, Jt as u, K as d, Lt as f, Mt as p, Nt as m, O as h, On as g, Pn as _, Rn as v, Rt as y, Tt as b, U as x, V as S, Vt as C, Wt as w, X as T, Z as E, Zt as D, _ as ee, _n as te, cn as ne, d as O, en as re, f as ie, fn as k, gn as ae, hn as A, ht as oe, jn as j, k as M, kn as se, m as ce, nn as le, on as N, un as ue, ut as de, vn as P, wn as F, wt as I, xn as L, yt as et, z as tt, zn as R, zt as nt } from "./shared.js";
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
// src/staff/parts/Dialog.tsx
function st({ label: e, class: t, onClose: n, children: r }) {
	let i = _(null), a = _(!0);
	return o(() => {
		let { current: e } = i;
		return e?.showModal(), () => {
			a.current = !1, e?.close();
		};
	}, []), I("dialog", {
		ref: i,
		class: t,
		"aria-label": e,
		onClose: () => a.current && n(),
		onClick: ({ target: e, currentTarget: t }) => {
			e === t && n();
		},
		children: r
	});
}
// src/staff/parts/FormDialog.tsx
function ct({ title: e, action: t, disabled: n, error: r, onSubmit: i, onClose: a, children: o }) {
	return I(st, {
		label: e,
		class: "form-dialog",
		onClose: a,
		children: I("form", {
			onSubmit: (e) => {
				e.preventDefault(), n || i?.(new FormData(e.currentTarget));
			},
			children: [
				I("h2", { children: e }),
				o,
				I(lt, { text: r }),
				I("div", {
					class: "row actions",
					children: [I(M, {
						onClick: a,
						children: N(t ? "form.cancel" : "form.close")
					}), t && I(M, {
						type: "submit",
						primary: !0,
						disabled: n,
						children: t
					})]
				})
			]
		})
	});
}
var lt = ({ text: e }) => e ? I("p", {
	class: "error-line",
	role: "alert",
	children: e
}) : null;
function ut({ onSelect: e, detail: t, status: n, children: r, ...i }) {
	return I("label", {
		class: "option",
		children: [
			I("input", {
				type: "radio",
				...i,
				onChange: e
			}),
			I("span", {
				class: "grow",
				children: [I("span", {
					class: "cut",
					dir: "auto",
					children: r
				}), t && I("span", {
					class: "small-text soft",
					children: t
				})]
			}),
			n && I("span", {
				class: "small-text soft",
				children: n
			})
		]
	});
}
// src/conversation/composer/keys.ts
function dt(e) {
	return e.key === "Enter" && !e.shiftKey && !e.isComposing && e.keyCode !== 229;
}
// src/conversation/composer/typing.ts
var en = 1e3, tn = 5e3, nn = class {
	constructor(e) {
		D(this, "notify", void 0), D(this, "sentAt", -1e3), D(this, "isOn", !1), D(this, "idleTimer", void 0), D(this, "sendTimer", void 0), this.notify = e;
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
	let { draft: t, onSend: n, onTyping: r, onKey: i, before: a, after: s, focus: c } = e, l = _(null), u = _(r);
	u.current = r;
	let d = j(() => new nn((e, t) => u.current?.(e, t)), []), f = t.value;
	o(() => {
		let { current: e } = l;
		e && (e.value !== f && (e.value = f), rn || (e.style.height = "auto", e.style.height = `${e.scrollHeight}px`));
	}, [f]), v(() => (c && !document.activeElement?.closest("[popover]") && l.current?.focus(), () => d.stop()), []);
	let p = () => {
		let e = l.current?.value.trimEnd() ?? "";
		e.trim() && (t.value = "", d.stop(), n(e), l.current?.focus());
	};
	return I("form", {
		id: e.formId,
		class: `composer ${e.class ?? ""}`,
		onSubmit: (e) => {
			e.preventDefault(), p();
		},
		children: [
			a,
			I("textarea", {
				ref: l,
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
					!i?.(e) && dt(e) && (e.preventDefault(), p());
				}
			}),
			s ?? I(M, {
				type: "submit",
				primary: !0,
				iconLabel: P("write.send"),
				icon: et,
				class: "send"
			})
		]
	});
}
// src/conversation/composer/draft.ts
var on = new Map(), sn = new u("sessionStorage", "holdfast.tab.");
function cn(e, t) {
	let n = e.prefix + t, i = on.get(n);
	if (i) return i;
	let a = r(sn.get(n) ?? e.get(t) ?? "");
	return se(() => {
		sn.set(n, a.value), a.value ? e.set(t, a.value) : e.remove(t);
	}), on.set(n, a), a;
}
// src/conversation/text/links.ts
var ln = String.raw`(?:https?://|www\.)[\p{L}\p{M}\p{N}!#-;=?-_{-~]+`, B = String.raw`\p{sc=Latin}\d`, un = `[${B}-]{1,63}`, dn = String.raw`[${B}][${B}._%+'-]{0,63}@(?:${un}\.){1,8}\p{sc=Latin}{2,24}`, V = RegExp(`(${ln})|${dn}`, "giu"), er = String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}]`, tr = new RegExp(String.raw`[a-z\d]/?を|[a-z\d][.,:;!?)]?${er}`, "iu"), nr = 200, rr = {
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
var ar = /(?:[\p{L}\p{M}\p{N}-]{1,63}\.){1,8}\p{L}[\p{L}\p{M}\p{N}-]{1,62}|\d{1,3}(?:\.\d{1,3}){3}/gu, or = /^[^.]+\.(?:pdf|docx?|xlsx?|pptx?|csv|txt|html?|php|json|js|png|jpe?g|gif)$/, U = (e) => new URL(H(e) ?? "about:blank").hostname.replace(/^www\./, "");
function sr(e, t) {
	let { protocol: n, pathname: r } = new URL(t), i = n === "mailto:", a = e.normalize("NFKC").replace(/\p{Cf}/gu, "").toLowerCase(), o = r.toLowerCase();
	if (i && a.match(new RegExp(dn, "gu"))?.some((e) => e !== o)) return !0;
	let s = U(i ? `https://${o.split("@").at(-1)}` : t);
	return !i && cr(a).some((e) => typeof e != "string" && U(e.href) !== s) ? !0 : ((i ? a.replaceAll(o, " ") : a).replace(/(\.\p{L}{2,24})\/\S*/gu, "$1").match(ar) ?? []).some((e) => !or.test(e) && !`.${s}`.endsWith(`.${U(`https://${e}`)}`));
}
function cr(e) {
	let t = [], n = 0;
	V.lastIndex = 0;
	for (let r = 0; r < nr; r += 1) {
		let r = V.exec(e);
		if (!r) break;
		let i = r[1] ? ir(r[1]) : r[0], a = /^www/i.test(r[1] ?? "") && (/\w/.test(e.charAt(r.index - 1)) || !/\..+\../.test(i)) ? null : H(r[1] ? i : `mailto:${i.replaceAll("%", "%25")}`);
		a && (t.push(e.slice(n, r.index), {
			text: i,
			href: a
		}), n = r.index + i.length, V.lastIndex = n);
	}
	return [...t, e.slice(n)].filter(Boolean);
}
// src/conversation/text/Text.tsx
var W = r(null), lr = 8, ur;
async function dr() {
	for (let e = 0; e < lr && !W.peek(); e += 1) {
		let n = new URL(`assets/markdown.js${e ? `?retry=${Date.now()}` : ""}`, re).href;
		try {
			W.value = await import(n);
		} catch {
			await le(t(e));
		}
	}
	ur = void 0;
}
function G({ href: e, dir: t, children: n }) {
	return I("a", {
		href: e,
		title: e,
		dir: t,
		target: "_blank",
		rel: "noopener noreferrer nofollow",
		children: n
	});
}
function K({ text: e }) {
	let t = j(() => cr(e), [e]);
	return I(R, { children: t.map((e, t) => typeof e == "string" ? e : I(G, {
		href: e.href,
		dir: "ltr",
		children: e.text
	}, t)) });
}
function ei(e, t = !1) {
	if (typeof e == "string") return t ? e : I(K, { text: e });
	let { tag: n, children: r, value: i } = e, a = n === "a" && !t ? H(e.href ?? "") : null;
	if (n === "hr") return I("hr", {});
	if (a && sr(q(e), a)) {
		let t = I(G, {
			href: a,
			dir: "ltr",
			children: a.replace(/^mailto:/, "")
		});
		return [
			q(e),
			" (",
			t,
			")"
		];
	}
	let o = r.map((e) => ei(e, t || a !== null));
	return a ? I(G, {
		href: a,
		children: o
	}) : n === "a" ? t || !e.href || e.href === q(e) ? o : [o, ` (${e.href})`] : c(n, n === "code" || n === "pre" ? { dir: "ltr" } : { value: i }, o);
}
function ti({ text: e, markdown: t }) {
	let n = t ? W.value?.parse : void 0, r = j(() => n?.(e)?.map((e) => ei(e)) ?? I(K, { text: e }), [e, n]);
	return I("div", {
		class: "text",
		dir: "auto",
		children: r
	});
}
var q = (e) => typeof e == "string" ? e : e.children.map(q).join("") + ([
	"p",
	"li",
	"pre"
].includes(e.tag) ? " " : ""), ni = (e) => W.value?.parse(e)?.map(q).join("").trim() ?? e;
// src/conversation/content/Choices.tsx
function ri({ content: e, given: t, pick: n }) {
	let { type: r, items: i, multiple: a, button: o } = e, s = ot(i, ({ section: e = "" }) => e), c = (e) => s.map(([t, n]) => I("div", {
		class: `picks ${r}`,
		...t ? {
			role: "group",
			"aria-label": t
		} : {},
		children: [t && I("b", {
			class: "section",
			children: t
		}), n.map(e)]
	}, t));
	return n ? a ? I("form", {
		class: "rich",
		onSubmit: (e) => {
			e.preventDefault();
			let t = new FormData(e.currentTarget).getAll("picked").map(String);
			t.length && J(() => n({ picked: t }))(e);
		},
		children: [c((e) => I("label", {
			class: "reply",
			children: [I("input", {
				type: "checkbox",
				name: "picked",
				value: e.id
			}), I(ii, { item: e })]
		}, e.id)), I(M, {
			type: "submit",
			primary: !0,
			children: o || P("write.send")
		})]
	}) : I("div", {
		class: "rich",
		children: c((e) => I("button", {
			type: "button",
			class: "reply",
			onClick: J(() => n({ picked: [e.id ?? ""] })),
			children: [I(ii, { item: e }), I(de, { mirror: !0 })]
		}, e.id))
	}) : I(R, { children: c((e) => I(ai, {
		item: e,
		isPicked: !!t?.picked?.includes(e.id ?? "")
	}, e.id)) });
}
var ii = ({ item: { title: e, text: t } }) => I("span", {
	class: "grow",
	dir: "auto",
	children: [I("b", { children: e }), t && I("span", {
		class: "soft",
		children: t
	})]
});
function ai({ item: e, isPicked: t }) {
	return I("span", {
		class: `reply ${t ? "picked" : ""}`,
		dir: "auto",
		title: e.text,
		children: [t && I(tt, { size: "small" }), e.title]
	});
}
var J = (e) => ({ currentTarget: t }) => {
	let n = t instanceof Element ? t.closest(".roll") : null;
	e(), n?.focus({ preventScroll: !0 });
};
// src/conversation/content/Links.tsx
function oi({ content: e, pictures: t }) {
	return I("div", {
		class: "rich",
		children: e.items.map(({ title: n, text: r, image: i, url: a, file: o }, s) => I("div", {
			class: "slide",
			children: [
				t && I(ui, { url: i ?? (e.type === "media" ? a : void 0) }),
				a ? I(li, {
					url: a,
					title: n || ci(a)
				}) : I(si, {
					title: n,
					file: o
				}),
				r && I("span", {
					class: "soft",
					dir: "auto",
					children: I(K, { text: r })
				})
			]
		}, s))
	});
}
var si = ({ title: e, file: t }) => I("span", {
	class: "row",
	"data-file": t,
	children: [I(E, {}), I("b", {
		dir: "auto",
		children: e
	})]
}), ci = (e) => {
	let t = H(e);
	return t ? new URL(t).host : e;
};
function li({ url: t, title: n }) {
	return /^https:\/\//i.test(t) ? I("a", {
		class: "reply",
		href: t,
		target: "_blank",
		rel: "noopener noreferrer nofollow",
		title: t,
		children: [
			I(e, { size: "small" }),
			I("span", {
				class: "grow",
				dir: "auto",
				children: n
			}),
			I(de, { mirror: !0 })
		]
	}) : I("span", {
		dir: "auto",
		children: n
	});
}
function ui({ url: e }) {
	return !e || !/^https:\/\//i.test(e) ? null : I("img", {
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
}, ta = ({ at: e = "", minutes: t }) => t ? `${A(e)} – ${A(Date.parse(e) + t * 6e4)}` : A(e), na = {
	quick_replies: ri,
	list: ri,
	time: function({ content: e, given: t, pick: n }) {
		return I("div", {
			class: "rich",
			children: ot(e.items, ({ at: e = "" }) => ne(e)).map(([e, r]) => I("div", {
				class: "picks times",
				role: "group",
				"aria-label": e,
				children: [I("b", {
					class: "section",
					children: e
				}), r.map((e) => n ? I("button", {
					type: "button",
					class: "reply",
					title: k(e.at ?? ""),
					onClick: J(() => n({ picked: [e.id ?? ""] })),
					children: ta(e)
				}, e.id) : I(ai, {
					item: { title: ta(e) },
					isPicked: !!t?.picked?.includes(e.id ?? "")
				}, e.id))]
			}, e))
		});
	},
	cards: 
	// src/conversation/content/Cards.tsx
	function({ content: e, given: t, pick: n, pictures: r }) {
		return I("ul", {
			class: "deck",
			children: e.items.map(({ title: e, text: i, image: a, actions: o = [] }, s) => I("li", {
				class: "slide",
				children: [
					r && I(ui, { url: a }),
					I("b", {
						dir: "auto",
						children: e
					}),
					i && I("span", {
						class: "soft",
						dir: "auto",
						children: I(K, { text: i })
					}),
					o.map(({ id: e = "", title: r = "", url: i }) => i ? I(li, {
						url: i,
						title: r
					}, r) : n ? I("button", {
						type: "button",
						class: "reply",
						onClick: J(() => n({ picked: [e] })),
						children: r
					}, e) : I(ai, {
						item: { title: r },
						isPicked: !!t?.picked?.includes(e)
					}, e))
				]
			}, s))
		});
	},
	form: function({ content: e, given: t, pick: r }) {
		let { items: i, button: a } = e;
		return r ? I("form", {
			class: "rich slide",
			onSubmit: (e) => {
				e.preventDefault();
				let t = [...new FormData(e.currentTarget)].map(([e, t]) => [e, String(t).trim()]), n = Object.fromEntries(t.filter(([, e]) => e));
				Object.keys(n).length && J(() => r({ values: n }))(e);
			},
			children: [i.map(({ id: e = "", title: t, text: r, input: i = "text", required: a = !1, choices: o }) => I(n, {
				name: e,
				label: t,
				hint: r ?? (a ? void 0 : P("form.optional")),
				required: a,
				type: di[i] ?? "text",
				inputMode: i === "number" ? "decimal" : void 0,
				autocomplete: ea[i] ?? "on",
				choices: i === "choice" ? o?.map((e) => ({
					value: e,
					label: e
				})) : void 0,
				emptyLabel: P("form.choose")
			}, e)), I(M, {
				type: "submit",
				primary: !0,
				children: a || P("write.send")
			})]
		}) : I("dl", {
			class: "filled",
			children: i.map(({ id: e = "", title: n }) => I("div", { children: [I("dt", {
				dir: "auto",
				children: n
			}), I("dd", {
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
	return i ? I(i, {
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
	if (!n) return I(ra, {
		content: r,
		given: o
	});
	let s = n === "over" || !!o || r.type === "quick_replies" && t.hasSentSince(i);
	return s && ![
		"cards",
		"link",
		"media"
	].includes(r.type) ? null : I(ra, {
		content: r,
		given: o,
		pick: s ? void 0 : (e) => n(it(r, e), {
			to: i,
			...e
		}),
		pictures: !0
	});
}
// src/conversation/files/Attach.tsx
function aa({ model: e, audience: t = "all", low: n = !1 }) {
	let { files: r } = e, i = _(null), a = !!r?.limits.value?.allowed, o = _(t);
	return o.current = t, v(() => void r?.loadLimits(), [r]), v(() => {
		let e = i.current?.closest("section");
		if (r && e && a) return sa(e, (e) => r.add(e, o.current));
	}, [r, a]), !r || !a ? null : I(R, { children: [I("input", {
		ref: i,
		type: "file",
		hidden: !0,
		multiple: !0,
		accept: r.limits.value?.types.join(","),
		onChange: ({ currentTarget: e }) => {
			r.add(e.files ?? [], t), e.value = "";
		}
	}), I(M, {
		bare: !0,
		small: n,
		class: "attach",
		iconLabel: P("file.send"),
		icon: S,
		onClick: () => i.current?.click()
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
	return t?.uploads.value.length ? I("div", {
		class: "pending files",
		role: "group",
		"aria-label": P("file.pending"),
		children: t.uploads.value.map((t) => I(ua, {
			upload: t,
			model: e
		}, t.id))
	}) : null;
}
function ua({ upload: { id: e, file: t, sent: n, audience: r, error: i }, model: a }) {
	let o = L(t.name), s = () => a.files?.cancel(e);
	return I("div", {
		class: `message mine last ${i ? "refused" : "sending"} ${r === "all" ? "" : "hushed"}`,
		children: [I("div", {
			class: "what file",
			children: [
				I(E, { size: "large" }),
				I("span", {
					class: "cut grow",
					dir: "auto",
					children: t.name
				}),
				!i && I(M, {
					bare: !0,
					small: !0,
					class: "drop",
					iconLabel: P("file.cancel", { file: o }),
					icon: x,
					onClick: s
				}),
				!i && I("progress", {
					max: t.size || 1,
					value: n,
					"aria-label": P("file.progress", { file: o })
				})
			]
		}), i ? I("div", {
			class: "why",
			role: "alert",
			children: [
				I("p", { children: ae(i) }),
				!ca.includes(i.status ?? 0) && I(M, {
					onClick: () => a.files?.retry(e),
					children: P("file.again")
				}),
				I(M, {
					bare: !0,
					onClick: s,
					children: P("talk.throwAway")
				})
			]
		}) : I("span", {
			class: "at",
			children: t.size > 0 && P("file.sent", {
				sent: te(n),
				all: te(t.size)
			})
		})]
	});
}
// src/conversation/Pending.tsx
function da({ model: e, onEdit: t, explain: n = ae, describeWrite: r = () => "", actions: i, id: a }) {
	let o = e.outbox.value.filter(({ frame: e, state: t }) => e.op === "send" || t === "refused" && e.kind !== "read");
	return I("div", {
		class: "pending",
		id: a,
		role: "group",
		"aria-label": P("talk.pending"),
		children: o.map((a) => {
			let o = a.frame.text ?? r(a), c = a.state === "refused";
			return I("div", {
				class: `message mine last ${a.state}`,
				"data-id": a.frame.id,
				children: [
					I("div", {
						class: "what",
						...c ? { tabIndex: 0 } : {},
						children: I("p", {
							class: "text",
							dir: "auto",
							children: I(K, { text: a.frame.content ? z(o, a.frame.content) : o })
						})
					}),
					c ? I(eo, {
						entry: a,
						reason: n(a.refusal ?? {}, a),
						model: e,
						onEdit: t
					}) : I("span", {
						class: "at state",
						children: [I(s, { size: "small" }), P("talk.sending")]
					}),
					i?.(a)
				]
			}, a.frame.id);
		})
	});
}
function eo({ entry: e, reason: t, model: n, onEdit: r }) {
	return I("div", {
		class: "why",
		role: "alert",
		children: [
			I("p", { children: t }),
			e.frame.text !== void 0 && I(M, {
				class: "take-back",
				onClick: () => r(n.withdraw(e), e),
				children: P("talk.takeBack")
			}),
			I(M, {
				bare: !0,
				class: "throw-away",
				onClick: () => n.withdraw(e),
				children: P("talk.throwAway")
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
	return L(e?.nick || P("talk.someone"));
}
var no = (e, t) => {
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
		case "closed": return P(to[e.why] ?? "talk.ended");
		case "notice": return e.kind === "nick" ? P("talk.renamed", { name: L(e.nick) }) : e.kind === "file" ? P("talk.file", {
			name: Y(t.party(e.by)),
			file: L(e.name)
		}) : (e.kind, null);
		default: return e.type, null;
	}
};
// src/conversation/TypingIndicator.tsx
function ro({ model: e }) {
	return I("div", {
		class: "writing",
		children: [...e.typists.value].map(([t, n]) => {
			let r = e.parties.value.get(t);
			return I("div", {
				class: "message theirs last",
				children: [I(h, {
					name: r?.nick ?? "",
					highlighted: r?.role !== "customer"
				}), I("div", {
					class: "what",
					children: [I("span", {
						class: "unseen",
						children: P("talk.typing", { name: Y(r) })
					}), n ? I("span", {
						class: "preview",
						dir: "auto",
						children: n
					}) : I("span", {
						class: "dots",
						"aria-hidden": "true",
						children: [
							I("i", {}),
							I("i", {}),
							I("i", {})
						]
					})]
				})]
			}, t);
		})
	});
}
// src/conversation/timeline/Author.tsx
function io({ label: e, by: t, model: n }) {
	return e ? I("p", {
		class: "author",
		children: e
	}) : I("span", {
		class: "unseen",
		children: [n.isMine(t) ? P("talk.you") : Y(n.parties.value.get(t ?? 0)), ": "]
	});
}
// src/conversation/files/SharedFile.tsx
var ao = [
	"image/png",
	"image/jpeg",
	"image/gif",
	"image/webp"
];
function oo({ event: e, model: t, isGone: n, whisper: r, author: i, isStaff: a, children: o }) {
	let { name: s, bytes: c, mime: l, seq: u, by: f, at: p } = e, m = t.isMine(f), g = F(!1), _ = () => t.files?.link(u, !0).then(({ url: e }) => {
		g.value = !1, location.assign(`${e}?download=1`);
	}, () => g.value = !0), v = ao.includes(l) && !!t.files && !g.value;
	return I("div", {
		class: `message shared last ${r ? "whisper" : m ? "mine" : `theirs ${t.party(f)?.role ?? ""}`}`,
		"data-seq": u,
		"data-id": e.id,
		children: [
			r && I(T, {}),
			!r && !m && I(h, {
				name: t.party(f)?.nick ?? "",
				highlighted: !0
			}),
			I("div", {
				class: `what ${v && !n ? "picture" : "file"}`,
				children: [
					r ? I("b", { children: r }) : I(io, {
						label: i,
						by: f,
						model: t
					}),
					n ? I("p", {
						class: "soft",
						children: P("file.gone", { file: L(s) })
					}) : v ? I(so, {
						seq: u,
						name: s,
						model: t,
						onError: () => g.value = !0
					}) : I("button", {
						type: "button",
						class: "open",
						onClick: _,
						disabled: !t.files,
						children: [
							I(E, { size: "large" }),
							I("span", {
								class: "cut",
								dir: "auto",
								children: s
							}),
							I("span", {
								class: "soft",
								children: te(c)
							}),
							t.files && I(d, {}),
							t.files && I("span", {
								class: "unseen",
								children: P("file.save")
							})
						]
					}),
					o,
					g.value && !n && I("p", {
						class: "trouble",
						children: P("file.trouble")
					})
				]
			}),
			I("span", {
				class: "at",
				children: [!n && t.files?.through === "" && (m || a) && I(co, {
					seq: u,
					name: s,
					model: t
				}), I("time", {
					dateTime: p,
					title: k(p),
					children: A(p)
				})]
			})
		]
	});
}
function so({ seq: e, name: t, model: n, onError: r }) {
	let i = F(""), a = F(0), o = (t) => n.files?.link(e, t).then((e) => i.value = e.url, r);
	v(() => void o(!1), [e]);
	let s = (t) => {
		if (t.button > 1) return;
		t.preventDefault();
		let i = window.open("about:blank");
		i && (i.opener = null), n.files?.link(e, !0).then((e) => i ? i.location.replace(e.url) : location.assign(`${e.url}?download=1`), () => {
			i?.close(), r();
		});
	}, c = () => n.files?.link(e).then((e) => i.value = e.url, () => {});
	return I("a", {
		href: i.value || void 0,
		target: "_blank",
		rel: "noopener noreferrer",
		onClick: s,
		onAuxClick: s,
		onPointerEnter: c,
		onFocus: c,
		"aria-label": P("file.open", { file: L(t) }),
		children: I("img", {
			src: i.value || void 0,
			alt: t,
			onLoad: () => a.value = 0,
			onError: () => {
				i.value && (a.value += 1, a.value > 1 ? r() : o(!0));
			}
		})
	});
}
function co({ seq: e, name: t, model: n }) {
	let r = F(!1), i = () => {
		r.value && n.files?.remove(e).catch(() => r.value = !1), r.value = !0;
	};
	return r.value ? I(M, {
		small: !0,
		class: "remove",
		onClick: i,
		onBlur: () => r.value = !1,
		children: P("file.sure")
	}) : I(M, {
		bare: !0,
		small: !0,
		class: "remove",
		iconLabel: P("file.remove", { file: L(t) }),
		icon: x,
		onClick: i
	});
}
// src/conversation/timeline/Day.tsx
var lo = r(Date.now());
setInterval(() => {
	new Date().getDate() !== new Date(lo.value).getDate() && (lo.value = Date.now());
}, 3e4);
function uo({ at: e }) {
	return I("p", {
		class: "day",
		children: ne(e, lo.value)
	});
}
// src/conversation/timeline/Message.tsx
function es({ event: e, model: t, original: n, shown: r = e.text }) {
	let i = n && t.originals.value.get(e.seq), a = t.party(e.by)?.role, o = e.by === void 0 || a !== void 0 && a !== "customer";
	return I(R, { children: [I(ti, {
		text: i ? i.text : r,
		markdown: o
	}), i && I("p", {
		class: "original",
		children: n(i.until)
	})] });
}
var ts = ({ at: e }) => I("time", {
	dateTime: e,
	title: k(e),
	children: A(e)
});
function ns({ row: e, model: t, customer: n, whisper: r, author: i, original: o }) {
	let { event: s, mine: c, last: l } = e;
	if (r !== null) return I(is, {
		event: s,
		to: r,
		model: t,
		original: o
	});
	let u = t.parties.value.get(s.by ?? 0), d = s.type === "message" ? s.content : void 0, f = s.type === "message" && I(ia, {
		event: s,
		model: t,
		customer: n
	}), p = !u || u.role === "bot" || u.role === "flow", m = c ? "mine" : `theirs ${!u || u.role === "flow" ? "system" : u.role}`;
	return I("div", {
		class: `message ${m} ${l ? "last" : ""}`,
		"data-seq": s.seq,
		"data-id": s.id,
		children: [
			!c && (l ? I(h, {
				name: u?.nick ?? "",
				highlighted: !p,
				...p ? { icon: a } : {}
			}) : I("span", { class: "face none" })),
			I("div", {
				class: "what",
				children: [
					I(io, {
						label: i,
						by: s.by,
						model: t
					}),
					I(es, {
						event: s,
						model: t,
						original: o,
						shown: d ? z(s.text, d) : s.text
					}),
					!n && f
				]
			}),
			n && f,
			I("span", {
				class: "at",
				children: [c && I(rs, {
					seq: s.seq,
					model: t
				}), I(ts, { at: s.at })]
			})
		]
	});
}
function rs({ seq: e, model: t }) {
	let n = t.read.value >= e;
	return I(R, { children: [I(n ? i : tt, { size: "small" }), I("span", {
		class: "mark",
		children: P(n ? "talk.read" : "talk.sent")
	})] });
}
function is({ event: e, to: t, ...n }) {
	return I("div", {
		class: `message whisper ${e.type}`,
		"data-seq": e.seq,
		"data-id": e.id,
		children: [
			I(T, {}),
			I("div", {
				class: "what",
				children: [I("b", { children: t }), I(es, {
					event: e,
					...n
				})]
			}),
			I("span", {
				class: "at",
				children: I(ts, { at: e.at })
			})
		]
	});
}
function as({ event: e, model: t }) {
	let { url: n } = e;
	return I("p", {
		class: "event",
		"data-seq": e.seq,
		children: [
			P("talk.shared", { name: t.isMine(e.by) ? P("talk.you") : Y(t.parties.value.get(e.by ?? 0)) }),
			" ",
			/^https?:\/\//i.test(n) ? I("a", {
				href: n,
				target: "_blank",
				rel: "noopener noreferrer nofollow",
				dir: "auto",
				children: n
			}) : I("span", {
				dir: "auto",
				children: n
			})
		]
	});
}
// src/conversation/timeline/rows.ts
var X = (e) => `e${e.seq}`;
function os(e, { model: t, describe: n, unread: r }) {
	let i = [], a = new Set(e.flatMap((e) => e.type === "file_gone" ? [e.of] : [])), o;
	for (let s of e) {
		let e = ss(s, t, n, a);
		e && (o && ue(o.at, s.at) === 0 || i.push({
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
function us({ model: e, events: t = e.events, Row: n = ds, describe: r = no, whisper: i, author: a, original: s, customer: c, unread: l, id: u, children: d }) {
	let f = _(null), p = _(!0), m = _(0), h = _(0), y = F(Z), b = !!c, x = j(() => g(() => (e.parties.value, os(b ? ee(t.value) : t.value, {
		model: e,
		describe: (t) => r(t, e),
		unread: l
	}))), [
		e,
		t,
		r,
		l,
		b
	]), S = j(() => g(() => e.outbox.value.findLast(({ frame: e }) => e.op === "send")?.n), [e]).value, C = x.value.slice(-y.value), w = C.length < x.value.length, T = () => {
		let { current: e } = f;
		e && p.current && (e.scrollTop = e.scrollHeight);
	}, E = () => {
		let { current: e } = f;
		e && w && (h.current = e.scrollHeight - e.scrollTop, y.value += Z);
	};
	return o(() => {
		f.current && h.current && (f.current.scrollTop = f.current.scrollHeight - h.current), h.current = 0;
	}, [y.value]), o(() => {
		S && (p.current = !0);
	}, [S]), o(T), o(() => void (W.peek() ? Promise.resolve() : ur ??= dr()), []), v(() => {
		let { current: e } = f;
		if (!e) return;
		let t = new ResizeObserver(T);
		t.observe(e);
		for (let n of e.children) t.observe(n);
		return () => t.disconnect();
	}, []), I("section", {
		class: "roll",
		ref: f,
		onScroll: () => {
			let { current: e } = f;
			if (!e) return;
			let t = e.scrollTop < m.current;
			m.current = e.scrollTop;
			let n = e.scrollHeight - e.scrollTop - e.clientHeight < ls;
			p.current = n || p.current && !t, e.scrollTop < ls ? E() : p.current && y.value > Z && (y.value = Z);
		},
		tabIndex: 0,
		role: "group",
		"aria-label": P("talk.messages"),
		children: I("div", {
			class: a ? "flow authored" : "flow",
			children: [
				w && I("button", {
					type: "button",
					class: "button bare earlier",
					onClick: E,
					children: P("talk.earlier")
				}),
				I("div", {
					class: "log",
					id: u,
					role: "log",
					"aria-label": P("talk.messages"),
					"aria-relevant": "additions",
					children: C.map((t) => I(n, {
						row: t,
						model: e,
						whisper: i,
						author: a,
						original: s,
						customer: c
					}, t.key))
				}),
				d
			]
		})
	});
}
function ds({ row: e, model: t, whisper: n, author: r, original: i, customer: a }) {
	switch (e.kind) {
		case "day": return I(uo, { at: e.at });
		case "new": return I("p", {
			class: "fresh",
			children: P("talk.new")
		});
		case "line": return I("p", {
			class: `event ${e.event.type}`,
			"data-seq": e.event.seq,
			children: e.text
		});
		case "link": return I(as, {
			event: e.event,
			model: t
		});
		case "file": return I(oo, {
			event: e.event,
			isGone: e.isGone,
			model: t,
			isStaff: !!n,
			author: r?.(e.event, t),
			whisper: n?.(e, t) ?? null
		});
		case "message": return I(ns, {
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
		case "queued": return N("event.queued", { queue: e.queue });
		case "offered": return N("event.offered", { agent: e.agent });
		case "assigned": return N("event.assigned", { agent: e.agent });
		case "concluded": return N("event.concluded", { agent: e.agent });
		case "transferred": return N("event.transferred", { to: Object.values(e.to).join() });
		case "disposition": return N("event.disposition", { code: e.code });
		case "data": return N("event.data", { data: tc(e.set) });
		case "idle_alert": return N("event.idle");
		case "stopped": return N("event.stopped");
		default: return e.type, no(e, t);
	}
}, tc = (e = {}) => Object.entries(e).map(([e, t]) => `${e} = ${L(String(t))}`).join(", "), nc = (e) => N("talk.original", { time: A(e) });
function rc(e, t) {
	let n = t.party(e.by), r = e.by_staff ?? e.by_integration, i = !n && r ? L(r) : Y(n);
	return e.type === "note" ? n || r ? N("event.noteFrom", { name: i }) : N("event.note") : typeof e.audience == "object" ? N("event.toOne", {
		name: i,
		only: Y(t.party(e.audience.only))
	}) : e.audience === "staff" ? N("event.toColleagues", { name: i }) : e.audience === "supervisors" ? N("event.toSupervisors", { name: i }) : null;
}
// src/staff/describeCenter.ts
function ic(e, t) {
	switch (e.type) {
		case "identified": return dc(e, t);
		case "consult_requested": {
			let n = sc(e, t), r = N(`event.invited.${e.mode}`, {
				from: n,
				to: oc(e.target)
			});
			return e.note ? `${r}: ${L(e.note)}` : r;
		}
		case "consult_offered":
		case "consult_offer_ended": return null;
		case "consult_accepted": return cc(e, t)?.mode === "consult" ? N("event.consultBegan", { name: b(e.agent) }) : null;
		case "consult_ended": return tl(e, t);
		case "parked": {
			let t = N(e.on_due === "close" ? "event.parkedToClose" : "event.parked", { due: k(e.due) });
			return e.workbin ? `${t} (${nt(e.workbin)})` : t;
		}
		case "unparked": return e.why === "pull" ? null : N(e.why === "message" || e.why === "due" ? `event.unparked.${e.why}` : "event.unparked");
		case "tags_changed": {
			let t = [...e.added.map((e) => `+${y(e)}`), ...e.removed.map((e) => `−${y(e)}`)];
			return N(e.of === "contact" ? "event.contactTags" : "event.tags", { changes: t.join(", ") });
		}
		case "reply_deadline_missed": return N(e.kind === "next_reply" ? "event.missedNextReply" : "event.missedFirstReply");
		default: return e.type, ac(e, t);
	}
}
function ac(e, t) {
	if (e.type === "assigned" && e.via) return N(e.via === "warm" ? "event.warmTransfer" : "event.taken", { name: b(e.agent) });
	if (e.type === "concluded" && (e.why === "parked" || e.why === "transferred" && lc(e, t)) || e.type === "joined" && uc(e.party, t) || e.type === "left" && uc(t.party(e.party), t)) return null;
}
var oc = (e) => L("agent" in e ? b(e.agent) : p(e.queue));
function sc({ by: e, by_staff: t, by_integration: n }, r) {
	return L(r.party(e)?.nick || (t ? b(t) : n) || N("role.system"));
}
function Q(e, t, n) {
	return e.events.peek().findLast((e) => e.type === t && n(e));
}
var cc = ({ consult: e }, t) => Q(t, "consult_requested", ({ seq: t }) => t === e), lc = ({ seq: e }, t) => Q(t, "assigned", (t) => t.seq === e + 1)?.via !== void 0, uc = (e, t) => e?.audience === "staff" && Q(t, "consult_accepted", ({ agent: t }) => t === e.agent) !== void 0;
function dc(e, t) {
	let n = Q(t, "identified", ({ seq: t }) => t < e.seq);
	return n ? n.contact_id === e.contact_id ? null : N("event.relinked") : N(e.verified ? "event.identifiedVerified" : "event.identified");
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
	return r ? n.mode === "consult" ? N("event.consultEnded", { name: b(r.agent) }) : null : N(el[e.why] ?? "event.invitationCancelled", { name: oc(n.target) });
}
// src/staff/describe.ts
var nl = ({ events: e }) => e.peek().find((e) => e.type === "created")?.service ?? "";
function rl(e, t) {
	switch (e.type) {
		case "queued": return {
			...e,
			queue: p(e.queue)
		};
		case "offered":
		case "assigned":
		case "concluded": return {
			...e,
			agent: b(e.agent)
		};
		case "transferred": {
			let { to: n } = e;
			return "step" in n ? {
				...e,
				to: { step: f(n.step, nl(t)) }
			} : {
				...e,
				to: "agent" in n ? { agent: b(n.agent) } : { queue: p(n.queue) }
			};
		}
		case "disposition": return {
			...e,
			code: m(e.code)
		};
		default: return e;
	}
}
var il = ["offered", "assigned"], al = (e, t) => {
	let n = ic(e, t);
	return n === void 0 ? il.includes(e.type) ? null : ec(rl(e, t), t) : n;
};
function ol({ by: e, by_staff: t, by_integration: n }, r) {
	let i = r.parties.value.get(e ?? 0), a = i?.role ?? (t ? "agent" : n ? "integration" : "flow"), o = i?.nick || (t ? b(t) : n);
	return [a !== "flow" && (a !== "customer" || o !== "Customer") && o && L(o), N(`role.${a}`)].filter(Boolean).join(" · ");
}
// src/staff/parts/Choose.tsx
var sl = 50;
function $(e, t) {
	let n = O(t).split(/\s+/), r = e.filter(({ label: e, hint: t = "", value: r }) => {
		let i = O(`${e} ${t} ${r}`);
		return n.every((e) => i.includes(e));
	}), [i = ""] = n, a = O(t), o = ({ label: e }) => O(e) === a ? 0 : 1, s = ({ label: e }) => +!O(e).startsWith(i);
	return r.sort((e, t) => o(e) - o(t) || (e.group === t.group ? s(e) - s(t) : 0));
}
var cl = (e, t) => e.find(({ value: e }) => e === t) ?? e.find(({ value: e, label: n }) => [e, n].some((e) => O(e) === O(t)));
function ll({ name: e, label: t, choices: n, text: r, onText: i, hint: a, trouble: s }) {
	let c = l(), u = _(null), d = _(null), f = F(!1), p = F(0), m = F(!1), h = !m.value && cl(n, r) !== void 0, g = $(n, h ? "" : r).slice(0, sl), v = (e) => {
		f.value = e && n.length > 0, p.value = Math.max(0, h ? g.findIndex(({ label: e }) => e === r) : 0);
	}, y = (e) => e === r ? g[p.value] : $(n, e)[0], b = (e) => {
		e && i(e.label), m.value = !1, f.value = !1;
	};
	return o(() => {
		u.current && u.current.value !== r && (u.current.value = r);
	}, [r]), o(() => {
		let { current: e } = d, { current: t } = u;
		if (!e || !t || (e.togglePopover(f.value), !f.value)) return;
		let n = t.getBoundingClientRect(), r = n.bottom + e.offsetHeight + 8 < innerHeight;
		Object.assign(e.style, {
			left: `${n.left}px`,
			width: `${n.width}px`,
			top: `${r ? n.bottom + 4 : Math.max(8, n.top - e.offsetHeight - 4)}px`
		}), e.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" });
	}), I("div", {
		class: "labelled choose",
		children: [
			I("label", {
				class: "label",
				for: c,
				children: t
			}),
			I("input", {
				ref: u,
				id: c,
				name: e,
				class: "field",
				role: "combobox",
				autocomplete: "off",
				dir: "auto",
				placeholder: a,
				"aria-expanded": f.value,
				"aria-controls": `${c}-list`,
				"aria-autocomplete": "list",
				"aria-activedescendant": f.value && g[p.value] ? `${c}-${p.value}` : void 0,
				"aria-invalid": s ? !0 : void 0,
				"aria-describedby": s ? `${c}-trouble` : void 0,
				onInput: ({ currentTarget: e }) => {
					m.value = !0, i(e.value), v(!0), p.value = 0;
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
					if (t) f.value ? p.value = (p.value + t + g.length) % Math.max(1, g.length) : v(!0);
					else if (e.key === "Enter" && f.value && y(e.currentTarget.value)) b(y(e.currentTarget.value));
					else if (e.key === "Escape" && f.value) f.value = !1;
					else return;
					e.preventDefault(), e.stopPropagation();
				}
			}),
			I("div", {
				id: `${c}-list`,
				ref: d,
				popover: "manual",
				role: "listbox",
				"aria-label": t,
				class: "menu choices",
				children: [g.map((e, t) => I("div", {
					id: `${c}-${t}`,
					role: "option",
					tabIndex: -1,
					"aria-selected": t === p.value,
					"data-value": e.value,
					onPointerDown: (e) => e.preventDefault(),
					onClick: () => b(e),
					children: [I("span", {
						class: "cut",
						dir: "auto",
						children: e.label
					}), I("span", {
						class: "soft small-text cut",
						children: e.hint ?? e.group
					})]
				}, e.value + e.group)), g.length === 0 && I("div", {
					tabIndex: -1,
					class: "soft",
					role: "option",
					"aria-selected": "false",
					"aria-disabled": "true",
					children: N("choose.none")
				})]
			}),
			s && I("p", {
				class: "trouble",
				id: `${c}-trouble`,
				role: "alert",
				children: s
			})
		]
	});
}
// src/staff/parts/Tags.tsx
var ul = 12;
function dl({ label: e, addLabel: t, tags: n, available: r, onChange: i, id: a }) {
	let o = F(""), s = r.filter((e) => !n.includes(e)).map((e) => ({
		value: e,
		label: y(e)
	})), c = i && s.length > 0;
	if (n.length === 0 && !c) return null;
	let l = $(s, o.value).slice(0, ul), u = (e, t) => {
		e && (t.closest("[popover]")?.hidePopover(), o.value = "", i?.({ add: [e] }));
	};
	return I("div", {
		class: "tags",
		role: "group",
		"aria-label": e,
		children: [n.map((e) => I("span", {
			class: "chip",
			children: [y(e), i && I("button", {
				type: "button",
				"aria-label": N("tags.remove", { tag: y(e) }),
				onClick: () => i({ remove: [e] }),
				children: I(x, { size: "small" })
			})]
		}, e)), c && I(ie, {
			...a ? { id: a } : {},
			label: t,
			icon: oe,
			worded: !0,
			children: [
				I("input", {
					class: "field",
					"aria-label": N("tags.find"),
					placeholder: N("tags.find"),
					value: o.value,
					onInput: ({ currentTarget: e }) => o.value = e.value,
					onKeyDown: (e) => {
						e.key !== "Enter" || e.isComposing || (e.preventDefault(), u($(s, e.currentTarget.value)[0]?.value, e.currentTarget));
					}
				}),
				l.map(({ value: e, label: t }) => I(M, {
					bare: !0,
					small: !0,
					onClick: ({ currentTarget: t }) => u(e, t),
					children: t
				}, e)),
				l.length === 0 && I("p", {
					class: "soft",
					children: N("choose.none")
				})
			]
		})]
	});
}
// src/staff/record.ts
async function eu(e, t = "") {
	let { events: n } = await C("GET /v1/records/{session}/transcript", {
		path: { session: e },
		query: { through: t },
		timeoutMs: 6e4
	}), r = new ce({
		session: e,
		store: new u("sessionStorage", "holdfast.past."),
		isMe: (e) => e.agent === w.peek()?.agent,
		token: () => w.peek()?.token ?? "",
		through: t,
		transmit: () => {},
		reconnect: () => {}
	});
	for (let e of n) r.receive({ event: e });
	return r;
}
export { z as A, cn as C, ct as D, lt as E, ut as O, ni as S, dt as T, la as _, cl as a, K as b, oc as c, us as d, ds as f, da as g, Y as h, $ as i, at as j, st as k, nc as l, ro as m, dl as n, ol as o, oo as p, ll as r, al as s, eu as t, rc as u, aa as v, an as w, ti as x, ra as y };
