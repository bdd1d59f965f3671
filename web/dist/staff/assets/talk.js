import { $t as e, A as t, An as n, B as r, Bn as i, Bt as a, Cn as o, Dt as s, En as c, Et as l, Ft as u, H as d, I as f, In as p, Kt as m, Ln as h, Mn as g, Nn as _, Pt as v, Q as y, Rn as b, U as x, Ut as S, V as C, Vn as w, Vt as T, W as E, Wn as D, Xt as O, Z as k, _n as A, _t as ee, bn as j, cn as M, d as N, et as te, f as ne, fn as re, ft as ie, in as ae, j as oe, jn as se, k as P, m as ce, mn as F, nn as le, q as ue, tn as de, un as et, v as tt, vn as nt, xt as rt, yn as I, zt as it } from "./shared.js";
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
function L(e, { items: t }) {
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
// src/staff/parts/Dialog.tsx
function lt({ label: e, class: t, onClose: n, children: r }) {
	let i = p(null), a = p(!0);
	return h(() => {
		let { current: e } = i;
		return e?.showModal(), () => {
			a.current = !1, e?.close();
		};
	}, []), l("dialog", {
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
function ut({ title: e, action: n, disabled: r, error: i, onSubmit: a, onClose: o, children: s }) {
	return l(lt, {
		label: e,
		class: "form-dialog",
		onClose: o,
		children: l("form", {
			onSubmit: (e) => {
				e.preventDefault(), r || a?.(new FormData(e.currentTarget));
			},
			children: [
				l("h2", { children: e }),
				s,
				l(dt, { text: i }),
				l("div", {
					class: "row actions",
					children: [l(t, {
						onClick: o,
						children: M(n ? "form.cancel" : "form.close")
					}), n && l(t, {
						type: "submit",
						primary: !0,
						disabled: r,
						children: n
					})]
				})
			]
		})
	});
}
var dt = ({ text: e }) => e ? l("p", {
	class: "error-line",
	role: "alert",
	children: e
}) : null;
function en({ onSelect: e, detail: t, status: n, children: r, ...i }) {
	return l("label", {
		class: "option",
		children: [
			l("input", {
				type: "radio",
				...i,
				onChange: e
			}),
			l("span", {
				class: "grow",
				children: [l("span", {
					class: "cut",
					dir: "auto",
					children: r
				}), t && l("span", {
					class: "small-text soft",
					children: t
				})]
			}),
			n && l("span", {
				class: "small-text soft",
				children: n
			})
		]
	});
}
// src/conversation/composer/keys.ts
function tn(e) {
	return e.key === "Enter" && !e.shiftKey && !e.isComposing && e.keyCode !== 229;
}
// src/conversation/composer/typing.ts
var nn = 1e3, rn = 5e3, an = class {
	constructor(t) {
		e(this, "notify", void 0), e(this, "sentAt", -1e3), e(this, "isOn", !1), e(this, "idleTimer", void 0), e(this, "sendTimer", void 0), this.notify = t;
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
	let { draft: n, onSend: r, onTyping: a, onKey: o, before: s, after: c, focus: u } = e, d = p(null), f = p(a);
	f.current = a;
	let m = _(() => new an((e, t) => f.current?.(e, t)), []), g = n.value;
	h(() => {
		let { current: e } = d;
		e && (e.value !== g && (e.value = g), on || (e.style.height = "auto", e.style.height = `${e.scrollHeight}px`));
	}, [g]), i(() => (u && !document.activeElement?.closest("[popover]") && d.current?.focus(), () => m.stop()), []);
	let v = () => {
		let e = d.current?.value.trimEnd() ?? "";
		e.trim() && (n.value = "", m.stop(), r(e), d.current?.focus());
	};
	return l("form", {
		id: e.formId,
		class: `composer ${e.class ?? ""}`,
		onSubmit: (e) => {
			e.preventDefault(), v();
		},
		children: [
			s,
			l("textarea", {
				ref: d,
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
					n.value = e.value, m.typed(e.value);
				},
				onKeyDown: (e) => {
					!o?.(e) && tn(e) && (e.preventDefault(), v());
				}
			}),
			c ?? l(t, {
				type: "submit",
				primary: !0,
				iconLabel: j("write.send"),
				icon: rt,
				class: "send"
			})
		]
	});
}
// src/conversation/composer/draft.ts
var cn = new Map(), ln = new O("sessionStorage", "holdfast.tab.");
function un(e, t) {
	let n = e.prefix + t, r = cn.get(n);
	if (r) return r;
	let i = g(ln.get(n) ?? e.get(t) ?? "");
	return se(() => {
		ln.set(n, i.value), i.value ? e.set(t, i.value) : e.remove(t);
	}), cn.set(n, i), i;
}
// src/conversation/text/links.ts
var dn = String.raw`(?:https?://|www\.)[\p{L}\p{M}\p{N}!#-;=?-_{-~]+`, er = String.raw`\p{sc=Latin}\d`, tr = `[${er}-]{1,63}`, nr = String.raw`[${er}][${er}._%+'-]{0,63}@(?:${tr}\.){1,8}\p{sc=Latin}{2,24}`, rr = RegExp(`(${dn})|${nr}`, "giu"), ir = String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}]`, ar = new RegExp(String.raw`[a-z\d]/?を|[a-z\d][.,:;!?)]?${ir}`, "iu"), or = 200, sr = {
	")": "(",
	"]": "[",
	"}": "{"
};
function cr(e) {
	let t = ar.exec(e), n = t ? t.index + t[0].replace(/[^!-~]+$/, "").length : e.length, r = e.search(/[,;|](?:https?:\/\/|www\.)/i);
	r >= 0 && (n = Math.min(n, r));
	let i = [];
	for (let t = 0; t < n; t += 1) {
		let r = e.charAt(t);
		"([{".includes(r) ? i.push({
			bracket: r,
			at: t
		}) : sr[r] && i.pop()?.bracket !== sr[r] && (n = t);
	}
	for (n = Math.min(n, i[0]?.at ?? n); n > 0 && ".,:;!?'*".includes(e.charAt(n - 1));) --n;
	return e.slice(0, n);
}
function R(e) {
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
var lr = /(?:[\p{L}\p{M}\p{N}-]{1,63}\.){1,8}\p{L}[\p{L}\p{M}\p{N}-]{1,62}|\d{1,3}(?:\.\d{1,3}){3}/gu, ur = /^[^.]+\.(?:pdf|docx?|xlsx?|pptx?|csv|txt|html?|php|json|js|png|jpe?g|gif)$/, z = (e) => new URL(R(e) ?? "about:blank").hostname.replace(/^www\./, "");
function dr(e, t) {
	let { protocol: n, pathname: r } = new URL(t), i = n === "mailto:", a = e.normalize("NFKC").replace(/\p{Cf}/gu, "").toLowerCase(), o = r.toLowerCase();
	if (i && a.match(new RegExp(nr, "gu"))?.some((e) => e !== o)) return !0;
	let s = z(i ? `https://${o.split("@").at(-1)}` : t);
	return !i && ei(a).some((e) => typeof e != "string" && z(e.href) !== s) ? !0 : ((i ? a.replaceAll(o, " ") : a).replace(/(\.\p{L}{2,24})\/\S*/gu, "$1").match(lr) ?? []).some((e) => !ur.test(e) && !`.${s}`.endsWith(`.${z(`https://${e}`)}`));
}
function ei(e) {
	let t = [], n = 0;
	rr.lastIndex = 0;
	for (let r = 0; r < or; r += 1) {
		let r = rr.exec(e);
		if (!r) break;
		let i = r[1] ? cr(r[1]) : r[0], a = /^www/i.test(r[1] ?? "") && (/\w/.test(e.charAt(r.index - 1)) || !/\..+\../.test(i)) ? null : R(r[1] ? i : `mailto:${i.replaceAll("%", "%25")}`);
		a && (t.push(e.slice(n, r.index), {
			text: i,
			href: a
		}), n = r.index + i.length, rr.lastIndex = n);
	}
	return [...t, e.slice(n)].filter(Boolean);
}
// src/conversation/text/Text.tsx
var B = g(null), ti = 8, ni;
async function ri() {
	for (let e = 0; e < ti && !B.peek(); e += 1) {
		let t = new URL(`assets/markdown.js${e ? `?retry=${Date.now()}` : ""}`, le).href;
		try {
			B.value = await import(t);
		} catch {
			await ae(de(e));
		}
	}
	ni = void 0;
}
function V({ href: e, dir: t, children: n }) {
	return l("a", {
		href: e,
		title: e,
		dir: t,
		target: "_blank",
		rel: "noopener noreferrer nofollow",
		children: n
	});
}
function H({ text: e }) {
	let t = _(() => ei(e), [e]);
	return l(w, { children: t.map((e, t) => typeof e == "string" ? e : l(V, {
		href: e.href,
		dir: "ltr",
		children: e.text
	}, t)) });
}
function ii(e, t = !1) {
	if (typeof e == "string") return t ? e : l(H, { text: e });
	let { tag: n, children: r, value: i } = e, a = n === "a" && !t ? R(e.href ?? "") : null;
	if (n === "hr") return l("hr", {});
	if (a && dr(U(e), a)) {
		let t = l(V, {
			href: a,
			dir: "ltr",
			children: a.replace(/^mailto:/, "")
		});
		return [
			U(e),
			" (",
			t,
			")"
		];
	}
	let o = r.map((e) => ii(e, t || a !== null));
	return a ? l(V, {
		href: a,
		children: o
	}) : n === "a" ? t || !e.href || e.href === U(e) ? o : [o, ` (${e.href})`] : D(n, n === "code" || n === "pre" ? { dir: "ltr" } : { value: i }, o);
}
function ai({ text: e, markdown: t }) {
	let n = t ? B.value?.parse : void 0, r = _(() => n?.(e)?.map((e) => ii(e)) ?? l(H, { text: e }), [e, n]);
	return l("div", {
		class: "text",
		dir: "auto",
		children: r
	});
}
var U = (e) => typeof e == "string" ? e : e.children.map(U).join("") + ([
	"p",
	"li",
	"pre"
].includes(e.tag) ? " " : ""), oi = (e) => B.value?.parse(e)?.map(U).join("").trim() ?? e;
// src/conversation/content/Choices.tsx
function si({ content: e, given: n, pick: r }) {
	let { type: i, items: a, multiple: o, button: s } = e, c = ct(a, ({ section: e = "" }) => e), u = (e) => c.map(([t, n]) => l("div", {
		class: `picks ${i}`,
		...t ? {
			role: "group",
			"aria-label": t
		} : {},
		children: [t && l("b", {
			class: "section",
			children: t
		}), n.map(e)]
	}, t));
	return r ? o ? l("form", {
		class: "rich",
		onSubmit: (e) => {
			e.preventDefault();
			let t = new FormData(e.currentTarget).getAll("picked").map(String);
			t.length && G(() => r({ picked: t }))(e);
		},
		children: [u((e) => l("label", {
			class: "reply",
			children: [l("input", {
				type: "checkbox",
				name: "picked",
				value: e.id
			}), l(ci, { item: e })]
		}, e.id)), l(t, {
			type: "submit",
			primary: !0,
			children: s || j("write.send")
		})]
	}) : l("div", {
		class: "rich",
		children: u((e) => l("button", {
			type: "button",
			class: "reply",
			onClick: G(() => r({ picked: [e.id ?? ""] })),
			children: [l(ci, { item: e }), l(ie, { mirror: !0 })]
		}, e.id))
	}) : l(w, { children: u((e) => l(W, {
		item: e,
		isPicked: !!n?.picked?.includes(e.id ?? "")
	}, e.id)) });
}
var ci = ({ item: { title: e, text: t } }) => l("span", {
	class: "grow",
	dir: "auto",
	children: [l("b", { children: e }), t && l("span", {
		class: "soft",
		children: t
	})]
});
function W({ item: e, isPicked: t }) {
	return l("span", {
		class: `reply ${t ? "picked" : ""}`,
		dir: "auto",
		title: e.text,
		children: [t && l(r, { size: "small" }), e.title]
	});
}
var G = (e) => ({ currentTarget: t }) => {
	let n = t instanceof Element ? t.closest(".roll") : null;
	e(), n?.focus({ preventScroll: !0 });
};
// src/conversation/content/Links.tsx
function li({ content: e, pictures: t }) {
	return l("div", {
		class: "rich",
		children: e.items.map(({ title: n, text: r, image: i, url: a, file: o }, s) => l("div", {
			class: "slide",
			children: [
				t && l(ta, { url: i ?? (e.type === "media" ? a : void 0) }),
				a ? l(ea, {
					url: a,
					title: n || di(a)
				}) : l(ui, {
					title: n,
					file: o
				}),
				r && l("span", {
					class: "soft",
					dir: "auto",
					children: l(H, { text: r })
				})
			]
		}, s))
	});
}
var ui = ({ title: e, file: t }) => l("span", {
	class: "row",
	"data-file": t,
	children: [l(y, {}), l("b", {
		dir: "auto",
		children: e
	})]
}), di = (e) => {
	let t = R(e);
	return t ? new URL(t).host : e;
};
function ea({ url: e, title: t }) {
	return /^https:\/\//i.test(e) ? l("a", {
		class: "reply",
		href: e,
		target: "_blank",
		rel: "noopener noreferrer nofollow",
		title: e,
		children: [
			l(te, { size: "small" }),
			l("span", {
				class: "grow",
				dir: "auto",
				children: t
			}),
			l(ie, { mirror: !0 })
		]
	}) : l("span", {
		dir: "auto",
		children: t
	});
}
function ta({ url: e }) {
	return !e || !/^https:\/\//i.test(e) ? null : l("img", {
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
}, ia = ({ at: e = "", minutes: t }) => t ? `${A(e)} – ${A(Date.parse(e) + t * 6e4)}` : A(e), aa = {
	quick_replies: si,
	list: si,
	time: function({ content: e, given: t, pick: n }) {
		return l("div", {
			class: "rich",
			children: ct(e.items, ({ at: e = "" }) => et(e)).map(([e, r]) => l("div", {
				class: "picks times",
				role: "group",
				"aria-label": e,
				children: [l("b", {
					class: "section",
					children: e
				}), r.map((e) => n ? l("button", {
					type: "button",
					class: "reply",
					title: F(e.at ?? ""),
					onClick: G(() => n({ picked: [e.id ?? ""] })),
					children: ia(e)
				}, e.id) : l(W, {
					item: { title: ia(e) },
					isPicked: !!t?.picked?.includes(e.id ?? "")
				}, e.id))]
			}, e))
		});
	},
	cards: 
	// src/conversation/content/Cards.tsx
	function({ content: e, given: t, pick: n, pictures: r }) {
		return l("ul", {
			class: "deck",
			children: e.items.map(({ title: e, text: i, image: a, actions: o = [] }, s) => l("li", {
				class: "slide",
				children: [
					r && l(ta, { url: a }),
					l("b", {
						dir: "auto",
						children: e
					}),
					i && l("span", {
						class: "soft",
						dir: "auto",
						children: l(H, { text: i })
					}),
					o.map(({ id: e = "", title: r = "", url: i }) => i ? l(ea, {
						url: i,
						title: r
					}, r) : n ? l("button", {
						type: "button",
						class: "reply",
						onClick: G(() => n({ picked: [e] })),
						children: r
					}, e) : l(W, {
						item: { title: r },
						isPicked: !!t?.picked?.includes(e)
					}, e))
				]
			}, s))
		});
	},
	form: function({ content: e, given: n, pick: r }) {
		let { items: i, button: a } = e;
		return r ? l("form", {
			class: "rich slide",
			onSubmit: (e) => {
				e.preventDefault();
				let t = [...new FormData(e.currentTarget)].map(([e, t]) => [e, String(t).trim()]), n = Object.fromEntries(t.filter(([, e]) => e));
				Object.keys(n).length && G(() => r({ values: n }))(e);
			},
			children: [i.map(({ id: e = "", title: t, text: n, input: r = "text", required: i = !1, choices: a }) => l(oe, {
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
			}, e)), l(t, {
				type: "submit",
				primary: !0,
				children: a || j("write.send")
			})]
		}) : l("dl", {
			class: "filled",
			children: i.map(({ id: e = "", title: t }) => l("div", { children: [l("dt", {
				dir: "auto",
				children: t
			}), l("dd", {
				dir: "auto",
				children: n?.values?.[e] ?? "…"
			})] }, e))
		});
	},
	link: li,
	media: li
};
function K({ content: e, given: t, pick: n, pictures: r = !1 }) {
	let i = aa[e.type];
	return i ? l(i, {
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
	if (!n) return l(K, {
		content: r,
		given: o
	});
	let s = n === "over" || !!o || r.type === "quick_replies" && t.hasSentSince(i);
	return s && ![
		"cards",
		"link",
		"media"
	].includes(r.type) ? null : l(K, {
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
function sa({ model: e, audience: n = "all", low: r = !1 }) {
	let { files: a } = e, o = p(null), s = !!a?.limits.value?.allowed, c = p(n);
	return c.current = n, i(() => void a?.loadLimits(), [a]), i(() => {
		let e = o.current?.closest("section");
		if (a && e && s) return la(e, (e) => a.add(e, c.current));
	}, [a, s]), !a || !s ? null : l(w, { children: [l("input", {
		ref: o,
		type: "file",
		hidden: !0,
		multiple: !0,
		accept: a.limits.value?.types.join(","),
		onChange: ({ currentTarget: e }) => {
			a.add(e.files ?? [], n), e.value = "";
		}
	}), l(t, {
		bare: !0,
		small: r,
		class: "attach",
		iconLabel: j("file.send"),
		icon: d,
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
	return t?.uploads.value.length ? l("div", {
		class: "pending files",
		role: "group",
		"aria-label": j("file.pending"),
		children: t.uploads.value.map((t) => l(eo, {
			upload: t,
			model: e
		}, t.id))
	}) : null;
}
function eo({ upload: { id: e, file: n, sent: r, audience: i, error: a }, model: s }) {
	let c = o(n.name), u = () => s.files?.cancel(e);
	return l("div", {
		class: `message mine last ${a ? "refused" : "sending"} ${i === "all" ? "" : "hushed"}`,
		children: [l("div", {
			class: "what file",
			children: [
				l(y, { size: "large" }),
				l("span", {
					class: "cut grow",
					dir: "auto",
					children: n.name
				}),
				!a && l(t, {
					bare: !0,
					small: !0,
					class: "drop",
					iconLabel: j("file.cancel", { file: c }),
					icon: E,
					onClick: u
				}),
				!a && l("progress", {
					max: n.size || 1,
					value: r,
					"aria-label": j("file.progress", { file: c })
				})
			]
		}), a ? l("div", {
			class: "why",
			role: "alert",
			children: [
				l("p", { children: nt(a) }),
				!ua.includes(a.status ?? 0) && l(t, {
					onClick: () => s.files?.retry(e),
					children: j("file.again")
				}),
				l(t, {
					bare: !0,
					onClick: u,
					children: j("talk.throwAway")
				})
			]
		}) : l("span", {
			class: "at",
			children: n.size > 0 && j("file.sent", {
				sent: I(r),
				all: I(n.size)
			})
		})]
	});
}
// src/conversation/Pending.tsx
function to({ model: e, onEdit: t, explain: n = nt, describeWrite: r = () => "", actions: i, id: a }) {
	let o = e.outbox.value.filter(({ frame: e, state: t }) => e.op === "send" || t === "refused" && e.kind !== "read");
	return l("div", {
		class: "pending",
		id: a,
		role: "group",
		"aria-label": j("talk.pending"),
		children: o.map((a) => {
			let o = a.frame.text ?? r(a), s = a.state === "refused";
			return l("div", {
				class: `message mine last ${a.state}`,
				"data-id": a.frame.id,
				children: [
					l("div", {
						class: "what",
						...s ? { tabIndex: 0 } : {},
						children: l("p", {
							class: "text",
							dir: "auto",
							children: l(H, { text: a.frame.content ? L(o, a.frame.content) : o })
						})
					}),
					s ? l(no, {
						entry: a,
						reason: n(a.refusal ?? {}, a),
						model: e,
						onEdit: t
					}) : l("span", {
						class: "at state",
						children: [l(x, { size: "small" }), j("talk.sending")]
					}),
					i?.(a)
				]
			}, a.frame.id);
		})
	});
}
function no({ entry: e, reason: n, model: r, onEdit: i }) {
	return l("div", {
		class: "why",
		role: "alert",
		children: [
			l("p", { children: n }),
			e.frame.text !== void 0 && l(t, {
				class: "take-back",
				onClick: () => i(r.withdraw(e), e),
				children: j("talk.takeBack")
			}),
			l(t, {
				bare: !0,
				class: "throw-away",
				onClick: () => r.withdraw(e),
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
function q(e) {
	return o(e?.nick || j("talk.someone"));
}
var io = (e, t) => {
	let n = (e, n) => {
		let r = t.party(n);
		return t.isMine(n) || !r || r.role === "flow" ? null : j(e, { name: q(r) });
	};
	switch (e.type) {
		case "joined": return n("talk.joined", e.party.party);
		case "left": return e.reason === "closed" ? null : n("talk.left", e.party);
		case "away": return n("talk.away", e.party);
		case "back": return n("talk.back", e.party);
		case "message_deleted": return j("talk.retracted");
		case "closed": return j(ro[e.why] ?? "talk.ended");
		case "notice": return e.kind === "nick" ? j("talk.renamed", { name: o(e.nick) }) : e.kind === "file" ? j("talk.file", {
			name: q(t.party(e.by)),
			file: o(e.name)
		}) : (e.kind, null);
		default: return e.type, null;
	}
};
// src/conversation/TypingIndicator.tsx
function ao({ model: e }) {
	return l("div", {
		class: "writing",
		children: [...e.typists.value].map(([t, n]) => {
			let r = e.parties.value.get(t);
			return l("div", {
				class: "message theirs last",
				children: [l(P, {
					name: r?.nick ?? "",
					highlighted: r?.role !== "customer"
				}), l("div", {
					class: "what",
					children: [l("span", {
						class: "unseen",
						children: j("talk.typing", { name: q(r) })
					}), n ? l("span", {
						class: "preview",
						dir: "auto",
						children: n
					}) : l("span", {
						class: "dots",
						"aria-hidden": "true",
						children: [
							l("i", {}),
							l("i", {}),
							l("i", {})
						]
					})]
				})]
			}, t);
		})
	});
}
// src/conversation/timeline/Author.tsx
function oo({ label: e, by: t, model: n }) {
	return e ? l("p", {
		class: "author",
		children: e
	}) : l("span", {
		class: "unseen",
		children: [n.isMine(t) ? j("talk.you") : q(n.parties.value.get(t ?? 0)), ": "]
	});
}
// src/conversation/files/SharedFile.tsx
var so = [
	"image/png",
	"image/jpeg",
	"image/gif",
	"image/webp"
];
function co({ event: e, model: t, isGone: n, whisper: r, author: i, isStaff: a, children: s }) {
	let { name: u, bytes: d, mime: f, seq: p, by: m, at: h } = e, g = t.isMine(m), _ = c(!1), v = () => t.files?.link(p, !0).then(({ url: e }) => {
		_.value = !1, location.assign(`${e}?download=1`);
	}, () => _.value = !0), b = so.includes(f) && !!t.files && !_.value;
	return l("div", {
		class: `message shared last ${r ? "whisper" : g ? "mine" : `theirs ${t.party(m)?.role ?? ""}`}`,
		"data-seq": p,
		"data-id": e.id,
		children: [
			r && l(k, {}),
			!r && !g && l(P, {
				name: t.party(m)?.nick ?? "",
				highlighted: !0
			}),
			l("div", {
				class: `what ${b && !n ? "picture" : "file"}`,
				children: [
					r ? l("b", { children: r }) : l(oo, {
						label: i,
						by: m,
						model: t
					}),
					n ? l("p", {
						class: "soft",
						children: j("file.gone", { file: o(u) })
					}) : b ? l(lo, {
						seq: p,
						name: u,
						model: t,
						onError: () => _.value = !0
					}) : l("button", {
						type: "button",
						class: "open",
						onClick: v,
						disabled: !t.files,
						children: [
							l(y, { size: "large" }),
							l("span", {
								class: "cut",
								dir: "auto",
								children: u
							}),
							l("span", {
								class: "soft",
								children: I(d)
							}),
							t.files && l(ue, {}),
							t.files && l("span", {
								class: "unseen",
								children: j("file.save")
							})
						]
					}),
					s,
					_.value && !n && l("p", {
						class: "trouble",
						children: j("file.trouble")
					})
				]
			}),
			l("span", {
				class: "at",
				children: [!n && t.files?.through === "" && (g || a) && l(uo, {
					seq: p,
					name: u,
					model: t
				}), l("time", {
					dateTime: h,
					title: F(h),
					children: A(h)
				})]
			})
		]
	});
}
function lo({ seq: e, name: t, model: n, onError: r }) {
	let a = c(""), s = c(0), u = (t) => n.files?.link(e, t).then((e) => a.value = e.url, r);
	i(() => void u(!1), [e]);
	let d = (t) => {
		if (t.button > 1) return;
		t.preventDefault();
		let i = window.open("about:blank");
		i && (i.opener = null), n.files?.link(e, !0).then((e) => i ? i.location.replace(e.url) : location.assign(`${e.url}?download=1`), () => {
			i?.close(), r();
		});
	}, f = () => n.files?.link(e).then((e) => a.value = e.url, () => {});
	return l("a", {
		href: a.value || void 0,
		target: "_blank",
		rel: "noopener noreferrer",
		onClick: d,
		onAuxClick: d,
		onPointerEnter: f,
		onFocus: f,
		"aria-label": j("file.open", { file: o(t) }),
		children: l("img", {
			src: a.value || void 0,
			alt: t,
			onLoad: () => s.value = 0,
			onError: () => {
				a.value && (s.value += 1, s.value > 1 ? r() : u(!0));
			}
		})
	});
}
function uo({ seq: e, name: n, model: r }) {
	let i = c(!1), a = () => {
		i.value && r.files?.remove(e).catch(() => i.value = !1), i.value = !0;
	};
	return i.value ? l(t, {
		small: !0,
		class: "remove",
		onClick: a,
		onBlur: () => i.value = !1,
		children: j("file.sure")
	}) : l(t, {
		bare: !0,
		small: !0,
		class: "remove",
		iconLabel: j("file.remove", { file: o(n) }),
		icon: E,
		onClick: a
	});
}
// src/conversation/timeline/Day.tsx
var J = g(Date.now());
setInterval(() => {
	new Date().getDate() !== new Date(J.value).getDate() && (J.value = Date.now());
}, 3e4);
function es({ at: e }) {
	return l("p", {
		class: "day",
		children: et(e, J.value)
	});
}
// src/conversation/timeline/Message.tsx
function ts({ event: e, model: t, original: n, shown: r = e.text }) {
	let i = n && t.originals.value.get(e.seq), a = t.party(e.by)?.role, o = e.by === void 0 || a !== void 0 && a !== "customer";
	return l(w, { children: [l(ai, {
		text: i ? i.text : r,
		markdown: o
	}), i && l("p", {
		class: "original",
		children: n(i.until)
	})] });
}
var ns = ({ at: e }) => l("time", {
	dateTime: e,
	title: F(e),
	children: A(e)
});
function rs({ row: e, model: t, customer: n, whisper: r, author: i, original: a }) {
	let { event: o, mine: s, last: c } = e;
	if (r !== null) return l(as, {
		event: o,
		to: r,
		model: t,
		original: a
	});
	let u = t.parties.value.get(o.by ?? 0), d = o.type === "message" ? o.content : void 0, p = o.type === "message" && l(oa, {
		event: o,
		model: t,
		customer: n
	}), m = !u || u.role === "bot" || u.role === "flow", h = s ? "mine" : `theirs ${!u || u.role === "flow" ? "system" : u.role}`;
	return l("div", {
		class: `message ${h} ${c ? "last" : ""}`,
		"data-seq": o.seq,
		"data-id": o.id,
		children: [
			!s && (c ? l(P, {
				name: u?.nick ?? "",
				highlighted: !m,
				...m ? { icon: f } : {}
			}) : l("span", { class: "face none" })),
			l("div", {
				class: "what",
				children: [
					l(oo, {
						label: i,
						by: o.by,
						model: t
					}),
					l(ts, {
						event: o,
						model: t,
						original: a,
						shown: d ? L(o.text, d) : o.text
					}),
					!n && p
				]
			}),
			n && p,
			l("span", {
				class: "at",
				children: [s && l(is, {
					seq: o.seq,
					model: t
				}), l(ns, { at: o.at })]
			})
		]
	});
}
function is({ seq: e, model: t }) {
	let n = t.read.value >= e;
	return l(w, { children: [l(n ? C : r, { size: "small" }), l("span", {
		class: "mark",
		children: j(n ? "talk.read" : "talk.sent")
	})] });
}
function as({ event: e, to: t, ...n }) {
	return l("div", {
		class: `message whisper ${e.type}`,
		"data-seq": e.seq,
		"data-id": e.id,
		children: [
			l(k, {}),
			l("div", {
				class: "what",
				children: [l("b", { children: t }), l(ts, {
					event: e,
					...n
				})]
			}),
			l("span", {
				class: "at",
				children: l(ns, { at: e.at })
			})
		]
	});
}
function os({ event: e, model: t }) {
	let { url: n } = e;
	return l("p", {
		class: "event",
		"data-seq": e.seq,
		children: [
			j("talk.shared", { name: t.isMine(e.by) ? j("talk.you") : q(t.parties.value.get(e.by ?? 0)) }),
			" ",
			/^https?:\/\//i.test(n) ? l("a", {
				href: n,
				target: "_blank",
				rel: "noopener noreferrer nofollow",
				dir: "auto",
				children: n
			}) : l("span", {
				dir: "auto",
				children: n
			})
		]
	});
}
// src/conversation/timeline/rows.ts
var Y = (e) => `e${e.seq}`;
function ss(e, { model: t, describe: n, unread: r }) {
	let i = [], a = new Set(e.flatMap((e) => e.type === "file_gone" ? [e.of] : [])), o;
	for (let s of e) {
		let e = cs(s, t, n, a);
		e && (o && re(o.at, s.at) === 0 || i.push({
			kind: "day",
			key: `d${s.seq}`,
			at: s.at
		}), r !== void 0 && s.seq >= r && (o?.seq ?? 0) < r && i.push({
			kind: "new",
			key: "new"
		}), ls(i.at(-1), e), i.push(e), o = s);
	}
	return i;
}
function cs(e, t, n, r) {
	if (e.type === "message" || e.type === "note") return {
		kind: "message",
		key: Y(e),
		event: e,
		mine: t.isMine(e.by),
		last: !0
	};
	if (e.type === "notice" && e.kind === "url") return {
		kind: "link",
		key: Y(e),
		event: e
	};
	if (e.type === "notice" && e.kind === "file" && e.here) return {
		kind: "file",
		key: Y(e),
		event: e,
		isGone: r.has(e.seq)
	};
	let i = n(e);
	return i === null ? null : {
		kind: "line",
		key: Y(e),
		event: e,
		text: i
	};
}
function ls(e, t) {
	if (e?.kind !== "message" || t.kind !== "message") return;
	let n = e.event.by === t.event.by && e.event.audience === t.event.audience, r = Date.parse(t.event.at) - Date.parse(e.event.at) < 6e4;
	n && r && (e.last = !1);
}
// src/conversation/timeline/Timeline.tsx
var X = 120, us = 80;
function ds({ model: e, events: t = e.events, Row: r = ec, describe: a = io, whisper: o, author: s, original: u, customer: d, unread: f, pinned: m = 0, id: g, children: v }) {
	let y = p(null), b = p(!0), x = p(0), S = p(0), C = c(X), w = !!d, T = _(() => n(() => (e.parties.value, ss(w ? tt(t.value) : t.value, {
		model: e,
		describe: (t) => a(t, e),
		unread: f
	}))), [
		e,
		t,
		a,
		f,
		w
	]), E = _(() => n(() => e.outbox.value.findLast(({ frame: e }) => e.op === "send")?.n), [e]).value, D = T.value.slice(-C.value - m), O = D.length < T.value.length, k = () => {
		let { current: e } = y;
		e && b.current && !m && (e.scrollTop = e.scrollHeight);
	}, A = () => {
		let { current: e } = y;
		e && O && (S.current = e.scrollHeight - e.scrollTop, C.value += X);
	};
	return h(() => {
		y.current && S.current && (y.current.scrollTop = y.current.scrollHeight - S.current), S.current = 0;
	}, [C.value]), h(() => {
		E && (b.current = !0);
	}, [E]), h(k), h(() => void (B.peek() ? Promise.resolve() : ni ??= ri()), []), i(() => {
		let { current: e } = y;
		if (!e) return;
		let t = new ResizeObserver(k);
		t.observe(e);
		for (let n of e.children) t.observe(n);
		return () => t.disconnect();
	}, [m]), l("section", {
		class: "roll",
		ref: y,
		onScroll: () => {
			let { current: e } = y;
			if (!e) return;
			let t = e.scrollTop < x.current;
			x.current = e.scrollTop;
			let n = e.scrollHeight - e.scrollTop - e.clientHeight < us;
			b.current = n || b.current && !t, e.scrollTop < us ? A() : b.current && C.value > X && (C.value = X);
		},
		tabIndex: 0,
		role: "group",
		"aria-label": j("talk.messages"),
		children: l("div", {
			class: s ? "flow authored" : "flow",
			children: [
				O && l("button", {
					type: "button",
					class: "button bare earlier",
					onClick: A,
					children: j("talk.earlier")
				}),
				l("div", {
					class: "log",
					id: g,
					role: "log",
					"aria-label": j("talk.messages"),
					"aria-relevant": "additions",
					children: D.map((t) => l(r, {
						row: t,
						model: e,
						whisper: o,
						author: s,
						original: u,
						customer: d
					}, t.key))
				}),
				v
			]
		})
	});
}
function ec({ row: e, model: t, whisper: n, author: r, original: i, customer: a }) {
	switch (e.kind) {
		case "day": return l(es, { at: e.at });
		case "new": return l("p", {
			class: "fresh",
			children: j("talk.new")
		});
		case "line": return l("p", {
			class: `event ${e.event.type}`,
			"data-seq": e.event.seq,
			children: e.text
		});
		case "link": return l(os, {
			event: e.event,
			model: t
		});
		case "file": return l(co, {
			event: e.event,
			isGone: e.isGone,
			model: t,
			isStaff: !!n,
			author: r?.(e.event, t),
			whisper: n?.(e, t) ?? null
		});
		case "message": return l(rs, {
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
var tc = (e, t) => {
	switch (e.type) {
		case "queued": return M("event.queued", { queue: e.queue });
		case "offered": return M("event.offered", { agent: e.agent });
		case "assigned": return M("event.assigned", { agent: e.agent });
		case "concluded": return M("event.concluded", { agent: e.agent });
		case "transferred": return M("event.transferred", { to: Object.values(e.to).join() });
		case "disposition": return M("event.disposition", { code: e.code });
		case "data": return M("event.data", { data: nc(e.set) });
		case "idle_alert": return M("event.idle");
		case "stopped": return M("event.stopped");
		default: return e.type, io(e, t);
	}
}, nc = (e = {}) => Object.entries(e).map(([e, t]) => `${e} = ${o(String(t))}`).join(", "), rc = (e) => M("talk.original", { time: A(e) });
function ic(e, t) {
	let n = t.party(e.by), r = e.by_staff ?? e.by_integration, i = !n && r ? o(r) : q(n);
	return e.type === "note" ? n || r ? M("event.noteFrom", { name: i }) : M("event.note") : typeof e.audience == "object" ? M("event.toOne", {
		name: i,
		only: q(t.party(e.audience.only))
	}) : e.audience === "staff" ? M("event.toColleagues", { name: i }) : e.audience === "supervisors" ? M("event.toSupervisors", { name: i }) : null;
}
// src/staff/describeCenter.ts
function ac(e, t) {
	switch (e.type) {
		case "identified": return dc(e, t);
		case "consult_requested": {
			let n = sc(e, t), r = M(`event.invited.${e.mode}`, {
				from: n,
				to: Z(e.target)
			});
			return e.note ? `${r}: ${o(e.note)}` : r;
		}
		case "consult_offered":
		case "consult_offer_ended": return null;
		case "consult_accepted": return cc(e, t)?.mode === "consult" ? M("event.consultBegan", { name: s(e.agent) }) : null;
		case "consult_ended": return tl(e, t);
		case "parked": {
			let t = M(e.on_due === "close" ? "event.parkedToClose" : "event.parked", { due: F(e.due) });
			return e.workbin ? `${t} (${T(e.workbin)})` : t;
		}
		case "unparked": return e.why === "pull" ? null : M(e.why === "message" || e.why === "due" ? `event.unparked.${e.why}` : "event.unparked");
		case "tags_changed": {
			let t = [...e.added.map((e) => `+${a(e)}`), ...e.removed.map((e) => `−${a(e)}`)];
			return M(e.of === "contact" ? "event.contactTags" : "event.tags", { changes: t.join(", ") });
		}
		case "reply_deadline_missed": return M(e.kind === "next_reply" ? "event.missedNextReply" : "event.missedFirstReply");
		default: return e.type, oc(e, t);
	}
}
function oc(e, t) {
	if (e.type === "assigned" && e.via) return M(e.via === "warm" ? "event.warmTransfer" : "event.taken", { name: s(e.agent) });
	if (e.type === "concluded" && (e.why === "parked" || e.why === "transferred" && lc(e, t)) || e.type === "joined" && uc(e.party, t) || e.type === "left" && uc(t.party(e.party), t)) return null;
}
var Z = (e) => o("agent" in e ? s(e.agent) : v(e.queue));
function sc({ by: e, by_staff: t, by_integration: n }, r) {
	return o(r.party(e)?.nick || (t ? s(t) : n) || M("role.system"));
}
function Q(e, t, n) {
	return e.events.peek().findLast((e) => e.type === t && n(e));
}
var cc = ({ consult: e }, t) => Q(t, "consult_requested", ({ seq: t }) => t === e), lc = ({ seq: e }, t) => Q(t, "assigned", (t) => t.seq === e + 1)?.via !== void 0, uc = (e, t) => e?.audience === "staff" && Q(t, "consult_accepted", ({ agent: t }) => t === e.agent) !== void 0;
function dc(e, t) {
	let n = Q(t, "identified", ({ seq: t }) => t < e.seq);
	return n ? n.contact_id === e.contact_id ? null : M("event.relinked") : M(e.verified ? "event.identifiedVerified" : "event.identified");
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
	return r ? n.mode === "consult" ? M("event.consultEnded", { name: s(r.agent) }) : null : M(el[e.why] ?? "event.invitationCancelled", { name: Z(n.target) });
}
// src/staff/describe.ts
var nl = ({ events: e }) => e.peek().find((e) => e.type === "created")?.service ?? "";
function rl(e, t) {
	switch (e.type) {
		case "queued": return {
			...e,
			queue: v(e.queue)
		};
		case "offered":
		case "assigned":
		case "concluded": return {
			...e,
			agent: s(e.agent)
		};
		case "transferred": {
			let { to: n } = e;
			return "step" in n ? {
				...e,
				to: { step: it(n.step, nl(t)) }
			} : {
				...e,
				to: "agent" in n ? { agent: s(n.agent) } : { queue: v(n.queue) }
			};
		}
		case "disposition": return {
			...e,
			code: u(e.code)
		};
		default: return e;
	}
}
var il = ["offered", "assigned"], al = (e, t) => {
	let n = ac(e, t);
	return n === void 0 ? il.includes(e.type) ? null : tc(rl(e, t), t) : n;
};
function ol({ by: e, by_staff: t, by_integration: n }, r) {
	let i = r.parties.value.get(e ?? 0), a = i?.role ?? (t ? "agent" : n ? "integration" : "flow"), c = i?.nick || (t ? s(t) : n);
	return [a !== "flow" && (a !== "customer" || c !== "Customer") && c && o(c), M(`role.${a}`)].filter(Boolean).join(" · ");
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
	let s = b(), u = p(null), d = p(null), f = c(!1), m = c(0), g = c(!1), _ = !g.value && cl(n, r) !== void 0, v = $(n, _ ? "" : r).slice(0, sl), y = (e) => {
		f.value = e && n.length > 0, m.value = Math.max(0, _ ? v.findIndex(({ label: e }) => e === r) : 0);
	}, x = (e) => e === r ? v[m.value] : $(n, e)[0], S = (e) => {
		e && i(e.label), g.value = !1, f.value = !1;
	};
	return h(() => {
		u.current && u.current.value !== r && (u.current.value = r);
	}, [r]), h(() => {
		let { current: e } = d, { current: t } = u;
		if (!e || !t || (e.togglePopover(f.value), !f.value)) return;
		let n = t.getBoundingClientRect(), r = n.bottom + e.offsetHeight + 8 < innerHeight;
		Object.assign(e.style, {
			left: `${n.left}px`,
			width: `${n.width}px`,
			top: `${r ? n.bottom + 4 : Math.max(8, n.top - e.offsetHeight - 4)}px`
		}), e.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" });
	}), l("div", {
		class: "labelled choose",
		children: [
			l("label", {
				class: "label",
				for: s,
				children: t
			}),
			l("input", {
				ref: u,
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
				"aria-activedescendant": f.value && v[m.value] ? `${s}-${m.value}` : void 0,
				"aria-invalid": o ? !0 : void 0,
				"aria-describedby": o ? `${s}-trouble` : void 0,
				onInput: ({ currentTarget: e }) => {
					g.value = !0, i(e.value), y(!0), m.value = 0;
				},
				onClick: () => {
					g.value = !1, y(!0);
				},
				onBlur: () => y(!1),
				onKeyDown: (e) => {
					let t = {
						ArrowDown: 1,
						ArrowUp: -1
					}[e.key];
					if (t) f.value ? m.value = (m.value + t + v.length) % Math.max(1, v.length) : y(!0);
					else if (e.key === "Enter" && f.value && x(e.currentTarget.value)) S(x(e.currentTarget.value));
					else if (e.key === "Escape" && f.value) f.value = !1;
					else return;
					e.preventDefault(), e.stopPropagation();
				}
			}),
			l("div", {
				id: `${s}-list`,
				ref: d,
				popover: "manual",
				role: "listbox",
				"aria-label": t,
				class: "menu choices",
				children: [v.map((e, t) => l("div", {
					id: `${s}-${t}`,
					role: "option",
					tabIndex: -1,
					"aria-selected": t === m.value,
					"data-value": e.value,
					onPointerDown: (e) => e.preventDefault(),
					onClick: () => S(e),
					children: [l("span", {
						class: "cut",
						dir: "auto",
						children: e.label
					}), l("span", {
						class: "soft small-text cut",
						children: e.hint ?? e.group
					})]
				}, e.value + e.group)), v.length === 0 && l("div", {
					tabIndex: -1,
					class: "soft",
					role: "option",
					"aria-selected": "false",
					"aria-disabled": "true",
					children: M("choose.none")
				})]
			}),
			o && l("p", {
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
function dl({ label: e, addLabel: n, tags: r, available: i, onChange: o, id: s }) {
	let u = c(""), d = i.filter((e) => !r.includes(e)).map((e) => ({
		value: e,
		label: a(e)
	})), f = o && d.length > 0;
	if (r.length === 0 && !f) return null;
	let p = $(d, u.value).slice(0, ul), m = (e, t) => {
		e && (t.closest("[popover]")?.hidePopover(), u.value = "", o?.({ add: [e] }));
	};
	return l("div", {
		class: "tags",
		role: "group",
		"aria-label": e,
		children: [r.map((e) => l("span", {
			class: "chip",
			children: [a(e), o && l("button", {
				type: "button",
				"aria-label": M("tags.remove", { tag: a(e) }),
				onClick: () => o({ remove: [e] }),
				children: l(E, { size: "small" })
			})]
		}, e)), f && l(ne, {
			...s ? { id: s } : {},
			label: n,
			icon: ee,
			worded: !0,
			children: [
				l("input", {
					class: "field",
					"aria-label": M("tags.find"),
					placeholder: M("tags.find"),
					value: u.value,
					onInput: ({ currentTarget: e }) => u.value = e.value,
					onKeyDown: (e) => {
						e.key !== "Enter" || e.isComposing || (e.preventDefault(), m($(d, e.currentTarget.value)[0]?.value, e.currentTarget));
					}
				}),
				p.map(({ value: e, label: n }) => l(t, {
					bare: !0,
					small: !0,
					onClick: ({ currentTarget: t }) => m(e, t),
					children: n
				}, e)),
				p.length === 0 && l("p", {
					class: "soft",
					children: M("choose.none")
				})
			]
		})]
	});
}
// src/staff/record.ts
async function eu(e, t = "") {
	let { events: n } = await S("GET /v1/records/{session}/transcript", {
		path: { session: e },
		query: { through: t },
		timeoutMs: 6e4
	}), r = new ce({
		session: e,
		store: new O("sessionStorage", "holdfast.past."),
		isMe: (e) => e.agent === m.peek()?.agent,
		token: () => m.peek()?.token ?? "",
		through: t,
		transmit: () => {},
		reconnect: () => {}
	});
	for (let e of n) r.receive({ event: e });
	return r;
}
export { L as A, un as C, ut as D, dt as E, en as O, oi as S, tn as T, da as _, cl as a, H as b, Z as c, ds as d, ec as f, to as g, q as h, $ as i, st as j, lt as k, rc as l, ao as m, dl as n, ol as o, co as p, ll as r, al as s, eu as t, ic as u, sa as v, sn as w, ai as x, K as y };
