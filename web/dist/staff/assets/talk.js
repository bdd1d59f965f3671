import { $ as e, A as t, An as n, B as r, Bn as i, Bt as a, Et as o, F as s, Fn as c, Gt as l, H as u, Ht as d, In as f, K as p, Ln as m, Mn as h, Nt as g, O as _, Pt as v, Qt as y, Rt as b, Sn as x, Tn as S, Tt as C, U as w, Un as T, V as ee, X as E, Yt as D, Z as O, _ as te, _n as ne, bt as re, d as k, dn as ie, dt as ae, en as oe, f as se, gn as A, gt as ce, jn as j, k as M, kn as le, ln as ue, m as de, pn as N, rn as et, sn as P, tn as tt, vn as nt, yn as F, z as rt, zn as I, zt as L } from "./shared.js";
// src/conversation/content/answers.ts
function it({ type: e, items: t }) {
	return (e === "cards" ? t.flatMap(({ actions: e = [] }) => e.filter(({ url: e }) => !e)) : t).map(({ id: e = "", title: t = "" }) => ({
		id: e,
		title: t
	}));
}
function at(e, { picked: t = [], values: n = {} }) {
	let r = it(e).filter(({ id: e }) => t.includes(e)), i = e.items.filter(({ id: e }) => e && n[e]);
	return [...r.length ? [r.map(({ title: e }) => e).join(", ")] : [], ...i.map(({ id: e = "", title: t = "" }) => `${t}: ${n[e]}`)].join("\n");
}
var ot = (e) => e.map((e, t) => `${t + 1} ${e}`).join("\n");
function R(e, { items: t }) {
	let n = new Set(t.map(({ title: e }) => e?.trim().toLowerCase()).filter(Boolean)), r = e.split("\n"), i = (e) => {
		let t = e.trim().toLowerCase();
		return !t || n.has(t) || n.has(t.replace(/^(\d+|[-*•])[.):]?\s*/, ""));
	}, a = r.findLastIndex((e) => !i(e));
	return a < 0 ? e : r.slice(0, a + 1).join("\n");
}
function st(e, t) {
	let n = [];
	for (let r of e) {
		let e = t(r), i = n.at(-1);
		i?.[0] === e ? i[1].push(r) : n.push([e, [r]]);
	}
	return n;
}
// src/staff/parts/Dialog.tsx
function ct({ label: e, class: t, onClose: n, children: r }) {
	let i = c(null), a = c(!0);
	return f(() => {
		let { current: e } = i;
		return e?.showModal(), () => {
			a.current = !1, e?.close();
		};
	}, []), C("dialog", {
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
function lt({ title: e, action: t, disabled: n, error: r, onSubmit: i, onClose: a, children: o }) {
	return C(ct, {
		label: e,
		class: "form-dialog",
		onClose: a,
		children: C("form", {
			onSubmit: (e) => {
				e.preventDefault(), n || i?.(new FormData(e.currentTarget));
			},
			children: [
				C("h2", { children: e }),
				o,
				C(ut, { text: r }),
				C("div", {
					class: "row actions",
					children: [C(M, {
						onClick: a,
						children: P(t ? "form.cancel" : "form.close")
					}), t && C(M, {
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
var ut = ({ text: e }) => e ? C("p", {
	class: "error-line",
	role: "alert",
	children: e
}) : null;
function dt({ onSelect: e, detail: t, status: n, children: r, ...i }) {
	return C("label", {
		class: "option",
		children: [
			C("input", {
				type: "radio",
				...i,
				onChange: e
			}),
			C("span", {
				class: "grow",
				children: [C("span", {
					class: "cut",
					dir: "auto",
					children: r
				}), t && C("span", {
					class: "small-text soft",
					children: t
				})]
			}),
			n && C("span", {
				class: "small-text soft",
				children: n
			})
		]
	});
}
// src/conversation/composer/keys.ts
function en(e) {
	return e.key === "Enter" && !e.shiftKey && !e.isComposing && e.keyCode !== 229;
}
// src/conversation/composer/typing.ts
var tn = 1e3, nn = 5e3, rn = class {
	constructor(e) {
		y(this, "notify", void 0), y(this, "sentAt", -1e3), y(this, "isOn", !1), y(this, "idleTimer", void 0), y(this, "sendTimer", void 0), this.notify = e;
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
	let { draft: t, onSend: n, onTyping: r, onKey: i, before: a, after: o, focus: s } = e, l = c(null), u = c(r);
	u.current = r;
	let d = h(() => new rn((e, t) => u.current?.(e, t)), []), p = t.value;
	f(() => {
		let { current: e } = l;
		e && (e.value !== p && (e.value = p), an || (e.style.height = "auto", e.style.height = `${e.scrollHeight}px`));
	}, [p]), I(() => (s && !document.activeElement?.closest("[popover]") && l.current?.focus(), () => d.stop()), []);
	let m = () => {
		let e = l.current?.value.trimEnd() ?? "";
		e.trim() && (t.value = "", d.stop(), n(e), l.current?.focus());
	};
	return C("form", {
		id: e.formId,
		class: `composer ${e.class ?? ""}`,
		onSubmit: (e) => {
			e.preventDefault(), m();
		},
		children: [
			a,
			C("textarea", {
				ref: l,
				id: e.id,
				name: e.name ?? "text",
				rows: 1,
				disabled: e.disabled,
				dir: "auto",
				"aria-label": e.label ?? F("write.label"),
				placeholder: e.hint ?? F("write.hint"),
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
					!i?.(e) && en(e) && (e.preventDefault(), m());
				}
			}),
			o ?? C(M, {
				type: "submit",
				primary: !0,
				iconLabel: F("write.send"),
				icon: re,
				class: "send"
			})
		]
	});
}
// src/conversation/composer/draft.ts
var sn = new Map(), cn = new D("sessionStorage", "holdfast.tab.");
function ln(e, t) {
	let r = e.prefix + t, i = sn.get(r);
	if (i) return i;
	let a = j(cn.get(r) ?? e.get(t) ?? "");
	return n(() => {
		cn.set(r, a.value), a.value ? e.set(t, a.value) : e.remove(t);
	}), sn.set(r, a), a;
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
var or = /(?:[\p{L}\p{M}\p{N}-]{1,63}\.){1,8}\p{L}[\p{L}\p{M}\p{N}-]{1,62}|\d{1,3}(?:\.\d{1,3}){3}/gu, sr = /^[^.]+\.(?:pdf|docx?|xlsx?|pptx?|csv|txt|html?|php|json|js|png|jpe?g|gif)$/, cr = (e) => new URL(V(e) ?? "about:blank").hostname.replace(/^www\./, "");
function lr(e, t) {
	let { protocol: n, pathname: r } = new URL(t), i = n === "mailto:", a = e.normalize("NFKC").replace(/\p{Cf}/gu, "").toLowerCase(), o = r.toLowerCase();
	if (i && a.match(new RegExp(er, "gu"))?.some((e) => e !== o)) return !0;
	let s = cr(i ? `https://${o.split("@").at(-1)}` : t);
	return !i && ur(a).some((e) => typeof e != "string" && cr(e.href) !== s) ? !0 : ((i ? a.replaceAll(o, " ") : a).replace(/(\.\p{L}{2,24})\/\S*/gu, "$1").match(or) ?? []).some((e) => !sr.test(e) && !`.${s}`.endsWith(`.${cr(`https://${e}`)}`));
}
function ur(e) {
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
var H = j(null), dr = 8, ei;
async function ti() {
	for (let e = 0; e < dr && !H.peek(); e += 1) {
		let t = new URL(`assets/markdown.js${e ? `?retry=${Date.now()}` : ""}`, tt).href;
		try {
			H.value = await import(t);
		} catch {
			await et(oe(e));
		}
	}
	ei = void 0;
}
function ni({ href: e, dir: t, children: n }) {
	return C("a", {
		href: e,
		title: e,
		dir: t,
		target: "_blank",
		rel: "noopener noreferrer nofollow",
		children: n
	});
}
function U({ text: e }) {
	let t = h(() => ur(e), [e]);
	return C(i, { children: t.map((e, t) => typeof e == "string" ? e : C(ni, {
		href: e.href,
		dir: "ltr",
		children: e.text
	}, t)) });
}
function ri(e, t = !1) {
	if (typeof e == "string") return t ? e : C(U, { text: e });
	let { tag: n, children: r, value: i } = e, a = n === "a" && !t ? V(e.href ?? "") : null;
	if (n === "hr") return C("hr", {});
	if (a && lr(W(e), a)) {
		let t = C(ni, {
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
	let o = r.map((e) => ri(e, t || a !== null));
	return a ? C(ni, {
		href: a,
		children: o
	}) : n === "a" ? t || !e.href || e.href === W(e) ? o : [o, ` (${e.href})`] : T(n, n === "code" || n === "pre" ? { dir: "ltr" } : { value: i }, o);
}
function ii({ text: e, markdown: t }) {
	let n = t ? H.value?.parse : void 0, r = h(() => n?.(e)?.map((e) => ri(e)) ?? C(U, { text: e }), [e, n]);
	return C("div", {
		class: "text",
		dir: "auto",
		children: r
	});
}
var W = (e) => typeof e == "string" ? e : e.children.map(W).join("") + ([
	"p",
	"li",
	"pre"
].includes(e.tag) ? " " : ""), ai = (e) => H.value?.parse(e)?.map(W).join("").trim() ?? e;
// src/conversation/content/Choices.tsx
function oi({ content: e, given: t, pick: n }) {
	let { type: r, items: a, multiple: o, button: s } = e, c = st(a, ({ section: e = "" }) => e), l = (e) => c.map(([t, n]) => C("div", {
		class: `picks ${r}`,
		...t ? {
			role: "group",
			"aria-label": t
		} : {},
		children: [t && C("b", {
			class: "section",
			children: t
		}), n.map(e)]
	}, t));
	return n ? o ? C("form", {
		class: "rich",
		onSubmit: (e) => {
			e.preventDefault();
			let t = new FormData(e.currentTarget).getAll("picked").map(String);
			t.length && K(() => n({ picked: t }))(e);
		},
		children: [l((e) => C("label", {
			class: "reply",
			children: [C("input", {
				type: "checkbox",
				name: "picked",
				value: e.id
			}), C(si, { item: e })]
		}, e.id)), C(M, {
			type: "submit",
			primary: !0,
			children: s || F("write.send")
		})]
	}) : C("div", {
		class: "rich",
		children: l((e) => C("button", {
			type: "button",
			class: "reply",
			onClick: K(() => n({ picked: [e.id ?? ""] })),
			children: [C(si, { item: e }), C(ae, { mirror: !0 })]
		}, e.id))
	}) : C(i, { children: l((e) => C(G, {
		item: e,
		isPicked: !!t?.picked?.includes(e.id ?? "")
	}, e.id)) });
}
var si = ({ item: { title: e, text: t } }) => C("span", {
	class: "grow",
	dir: "auto",
	children: [C("b", { children: e }), t && C("span", {
		class: "soft",
		children: t
	})]
});
function G({ item: e, isPicked: t }) {
	return C("span", {
		class: `reply ${t ? "picked" : ""}`,
		dir: "auto",
		title: e.text,
		children: [t && C(rt, { size: "small" }), e.title]
	});
}
var K = (e) => ({ currentTarget: t }) => {
	let n = t instanceof Element ? t.closest(".roll") : null;
	e(), n?.focus({ preventScroll: !0 });
};
// src/conversation/content/Links.tsx
function ci({ content: e, pictures: t }) {
	return C("div", {
		class: "rich",
		children: e.items.map(({ title: n, text: r, image: i, url: a, file: o }, s) => C("div", {
			class: "slide",
			children: [
				t && C(ea, { url: i ?? (e.type === "media" ? a : void 0) }),
				a ? C(di, {
					url: a,
					title: n || ui(a)
				}) : C(li, {
					title: n,
					file: o
				}),
				r && C("span", {
					class: "soft",
					dir: "auto",
					children: C(U, { text: r })
				})
			]
		}, s))
	});
}
var li = ({ title: e, file: t }) => C("span", {
	class: "row",
	"data-file": t,
	children: [C(O, {}), C("b", {
		dir: "auto",
		children: e
	})]
}), ui = (e) => {
	let t = V(e);
	return t ? new URL(t).host : e;
};
function di({ url: t, title: n }) {
	return /^https:\/\//i.test(t) ? C("a", {
		class: "reply",
		href: t,
		target: "_blank",
		rel: "noopener noreferrer nofollow",
		title: t,
		children: [
			C(e, { size: "small" }),
			C("span", {
				class: "grow",
				dir: "auto",
				children: n
			}),
			C(ae, { mirror: !0 })
		]
	}) : C("span", {
		dir: "auto",
		children: n
	});
}
function ea({ url: e }) {
	return !e || !/^https:\/\//i.test(e) ? null : C("img", {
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
}, ra = ({ at: e = "", minutes: t }) => t ? `${A(e)} – ${A(Date.parse(e) + t * 6e4)}` : A(e), ia = {
	quick_replies: oi,
	list: oi,
	time: function({ content: e, given: t, pick: n }) {
		return C("div", {
			class: "rich",
			children: st(e.items, ({ at: e = "" }) => ue(e)).map(([e, r]) => C("div", {
				class: "picks times",
				role: "group",
				"aria-label": e,
				children: [C("b", {
					class: "section",
					children: e
				}), r.map((e) => n ? C("button", {
					type: "button",
					class: "reply",
					title: N(e.at ?? ""),
					onClick: K(() => n({ picked: [e.id ?? ""] })),
					children: ra(e)
				}, e.id) : C(G, {
					item: { title: ra(e) },
					isPicked: !!t?.picked?.includes(e.id ?? "")
				}, e.id))]
			}, e))
		});
	},
	cards: 
	// src/conversation/content/Cards.tsx
	function({ content: e, given: t, pick: n, pictures: r }) {
		return C("ul", {
			class: "deck",
			children: e.items.map(({ title: e, text: i, image: a, actions: o = [] }, s) => C("li", {
				class: "slide",
				children: [
					r && C(ea, { url: a }),
					C("b", {
						dir: "auto",
						children: e
					}),
					i && C("span", {
						class: "soft",
						dir: "auto",
						children: C(U, { text: i })
					}),
					o.map(({ id: e = "", title: r = "", url: i }) => i ? C(di, {
						url: i,
						title: r
					}, r) : n ? C("button", {
						type: "button",
						class: "reply",
						onClick: K(() => n({ picked: [e] })),
						children: r
					}, e) : C(G, {
						item: { title: r },
						isPicked: !!t?.picked?.includes(e)
					}, e))
				]
			}, s))
		});
	},
	form: function({ content: e, given: n, pick: r }) {
		let { items: i, button: a } = e;
		return r ? C("form", {
			class: "rich slide",
			onSubmit: (e) => {
				e.preventDefault();
				let t = [...new FormData(e.currentTarget)].map(([e, t]) => [e, String(t).trim()]), n = Object.fromEntries(t.filter(([, e]) => e));
				Object.keys(n).length && K(() => r({ values: n }))(e);
			},
			children: [i.map(({ id: e = "", title: n, text: r, input: i = "text", required: a = !1, choices: o }) => C(t, {
				name: e,
				label: n,
				hint: r ?? (a ? void 0 : F("form.optional")),
				required: a,
				type: ta[i] ?? "text",
				inputMode: i === "number" ? "decimal" : void 0,
				autocomplete: na[i] ?? "on",
				choices: i === "choice" ? o?.map((e) => ({
					value: e,
					label: e
				})) : void 0,
				emptyLabel: F("form.choose")
			}, e)), C(M, {
				type: "submit",
				primary: !0,
				children: a || F("write.send")
			})]
		}) : C("dl", {
			class: "filled",
			children: i.map(({ id: e = "", title: t }) => C("div", { children: [C("dt", {
				dir: "auto",
				children: t
			}), C("dd", {
				dir: "auto",
				children: n?.values?.[e] ?? "…"
			})] }, e))
		});
	},
	link: ci,
	media: ci
};
function q({ content: e, given: t, pick: n, pictures: r = !1 }) {
	let i = ia[e.type];
	return i ? C(i, {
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
	if (!n) return C(q, {
		content: r,
		given: o
	});
	let s = n === "over" || !!o || r.type === "quick_replies" && t.hasSentSince(i);
	return s && ![
		"cards",
		"link",
		"media"
	].includes(r.type) ? null : C(q, {
		content: r,
		given: o,
		pick: s ? void 0 : (e) => n(at(r, e), {
			to: i,
			...e
		}),
		pictures: !0
	});
}
// src/conversation/files/Attach.tsx
function oa({ model: e, audience: t = "all", low: n = !1 }) {
	let { files: r } = e, a = c(null), o = !!r?.limits.value?.allowed, s = c(t);
	return s.current = t, I(() => void r?.loadLimits(), [r]), I(() => {
		let e = a.current?.closest("section");
		if (r && e && o) return ca(e, (e) => r.add(e, s.current));
	}, [r, o]), !r || !o ? null : C(i, { children: [C("input", {
		ref: a,
		type: "file",
		hidden: !0,
		multiple: !0,
		accept: r.limits.value?.types.join(","),
		onChange: ({ currentTarget: e }) => {
			r.add(e.files ?? [], t), e.value = "";
		}
	}), C(M, {
		bare: !0,
		small: n,
		class: "attach",
		iconLabel: F("file.send"),
		icon: ee,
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
	return t?.uploads.value.length ? C("div", {
		class: "pending files",
		role: "group",
		"aria-label": F("file.pending"),
		children: t.uploads.value.map((t) => C(da, {
			upload: t,
			model: e
		}, t.id))
	}) : null;
}
function da({ upload: { id: e, file: t, sent: n, audience: r, error: i }, model: a }) {
	let o = x(t.name), s = () => a.files?.cancel(e);
	return C("div", {
		class: `message mine last ${i ? "refused" : "sending"} ${r === "all" ? "" : "hushed"}`,
		children: [C("div", {
			class: "what file",
			children: [
				C(O, { size: "large" }),
				C("span", {
					class: "cut grow",
					dir: "auto",
					children: t.name
				}),
				!i && C(M, {
					bare: !0,
					small: !0,
					class: "drop",
					iconLabel: F("file.cancel", { file: o }),
					icon: w,
					onClick: s
				}),
				!i && C("progress", {
					max: t.size || 1,
					value: n,
					"aria-label": F("file.progress", { file: o })
				})
			]
		}), i ? C("div", {
			class: "why",
			role: "alert",
			children: [
				C("p", { children: ne(i) }),
				!la.includes(i.status ?? 0) && C(M, {
					onClick: () => a.files?.retry(e),
					children: F("file.again")
				}),
				C(M, {
					bare: !0,
					onClick: s,
					children: F("talk.throwAway")
				})
			]
		}) : C("span", {
			class: "at",
			children: t.size > 0 && F("file.sent", {
				sent: nt(n),
				all: nt(t.size)
			})
		})]
	});
}
// src/conversation/Pending.tsx
function eo({ model: e, onEdit: t, explain: n = ne, describeWrite: r = () => "", actions: i, id: a }) {
	let o = e.outbox.value.filter(({ frame: e, state: t }) => e.op === "send" || t === "refused" && e.kind !== "read");
	return C("div", {
		class: "pending",
		id: a,
		role: "group",
		"aria-label": F("talk.pending"),
		children: o.map((a) => {
			let o = a.frame.text ?? r(a), s = a.state === "refused";
			return C("div", {
				class: `message mine last ${a.state}`,
				"data-id": a.frame.id,
				children: [
					C("div", {
						class: "what",
						...s ? { tabIndex: 0 } : {},
						children: C("p", {
							class: "text",
							dir: "auto",
							children: C(U, { text: a.frame.content ? R(o, a.frame.content) : o })
						})
					}),
					s ? C(to, {
						entry: a,
						reason: n(a.refusal ?? {}, a),
						model: e,
						onEdit: t
					}) : C("span", {
						class: "at state",
						children: [C(u, { size: "small" }), F("talk.sending")]
					}),
					i?.(a)
				]
			}, a.frame.id);
		})
	});
}
function to({ entry: e, reason: t, model: n, onEdit: r }) {
	return C("div", {
		class: "why",
		role: "alert",
		children: [
			C("p", { children: t }),
			e.frame.text !== void 0 && C(M, {
				class: "take-back",
				onClick: () => r(n.withdraw(e), e),
				children: F("talk.takeBack")
			}),
			C(M, {
				bare: !0,
				class: "throw-away",
				onClick: () => n.withdraw(e),
				children: F("talk.throwAway")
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
	return x(e?.nick || F("talk.someone"));
}
var ro = (e, t) => {
	let n = (e, n) => {
		let r = t.party(n);
		return t.isMine(n) || !r || r.role === "flow" ? null : F(e, { name: J(r) });
	};
	switch (e.type) {
		case "joined": return n("talk.joined", e.party.party);
		case "left": return e.reason === "closed" ? null : n("talk.left", e.party);
		case "away": return n("talk.away", e.party);
		case "back": return n("talk.back", e.party);
		case "message_deleted": return F("talk.retracted");
		case "closed": return F(no[e.why] ?? "talk.ended");
		case "notice": return e.kind === "nick" ? F("talk.renamed", { name: x(e.nick) }) : e.kind === "file" ? F("talk.file", {
			name: J(t.party(e.by)),
			file: x(e.name)
		}) : (e.kind, null);
		default: return e.type, null;
	}
};
// src/conversation/TypingIndicator.tsx
function io({ model: e }) {
	return C("div", {
		class: "writing",
		children: [...e.typists.value].map(([t, n]) => {
			let r = e.parties.value.get(t);
			return C("div", {
				class: "message theirs last",
				children: [C(_, {
					name: r?.nick ?? "",
					highlighted: r?.role !== "customer"
				}), C("div", {
					class: "what",
					children: [C("span", {
						class: "unseen",
						children: F("talk.typing", { name: J(r) })
					}), n ? C("span", {
						class: "preview",
						dir: "auto",
						children: n
					}) : C("span", {
						class: "dots",
						"aria-hidden": "true",
						children: [
							C("i", {}),
							C("i", {}),
							C("i", {})
						]
					})]
				})]
			}, t);
		})
	});
}
// src/conversation/timeline/Author.tsx
function ao({ label: e, by: t, model: n }) {
	return e ? C("p", {
		class: "author",
		children: e
	}) : C("span", {
		class: "unseen",
		children: [n.isMine(t) ? F("talk.you") : J(n.parties.value.get(t ?? 0)), ": "]
	});
}
// src/conversation/files/SharedFile.tsx
var oo = [
	"image/png",
	"image/jpeg",
	"image/gif",
	"image/webp"
];
function so({ event: e, model: t, isGone: n, whisper: r, author: i, isStaff: a, children: o }) {
	let { name: s, bytes: c, mime: l, seq: u, by: d, at: f } = e, m = t.isMine(d), h = S(!1), g = () => t.files?.link(u, !0).then(({ url: e }) => {
		h.value = !1, location.assign(`${e}?download=1`);
	}, () => h.value = !0), v = oo.includes(l) && !!t.files && !h.value;
	return C("div", {
		class: `message shared last ${r ? "whisper" : m ? "mine" : `theirs ${t.party(d)?.role ?? ""}`}`,
		"data-seq": u,
		"data-id": e.id,
		children: [
			r && C(E, {}),
			!r && !m && C(_, {
				name: t.party(d)?.nick ?? "",
				highlighted: !0
			}),
			C("div", {
				class: `what ${v && !n ? "picture" : "file"}`,
				children: [
					r ? C("b", { children: r }) : C(ao, {
						label: i,
						by: d,
						model: t
					}),
					n ? C("p", {
						class: "soft",
						children: F("file.gone", { file: x(s) })
					}) : v ? C(co, {
						seq: u,
						name: s,
						model: t,
						onError: () => h.value = !0
					}) : C("button", {
						type: "button",
						class: "open",
						onClick: g,
						disabled: !t.files,
						children: [
							C(O, { size: "large" }),
							C("span", {
								class: "cut",
								dir: "auto",
								children: s
							}),
							C("span", {
								class: "soft",
								children: nt(c)
							}),
							t.files && C(p, {}),
							t.files && C("span", {
								class: "unseen",
								children: F("file.save")
							})
						]
					}),
					o,
					h.value && !n && C("p", {
						class: "trouble",
						children: F("file.trouble")
					})
				]
			}),
			C("span", {
				class: "at",
				children: [!n && t.files?.through === "" && (m || a) && C(lo, {
					seq: u,
					name: s,
					model: t
				}), C("time", {
					dateTime: f,
					title: N(f),
					children: A(f)
				})]
			})
		]
	});
}
function co({ seq: e, name: t, model: n, onError: r }) {
	let i = S(""), a = S(0), o = (t) => n.files?.link(e, t).then((e) => i.value = e.url, r);
	I(() => void o(!1), [e]);
	let s = (t) => {
		if (t.button > 1) return;
		t.preventDefault();
		let i = window.open("about:blank");
		i && (i.opener = null), n.files?.link(e, !0).then((e) => i ? i.location.replace(e.url) : location.assign(`${e.url}?download=1`), () => {
			i?.close(), r();
		});
	}, c = () => n.files?.link(e).then((e) => i.value = e.url, () => {});
	return C("a", {
		href: i.value || void 0,
		target: "_blank",
		rel: "noopener noreferrer",
		onClick: s,
		onAuxClick: s,
		onPointerEnter: c,
		onFocus: c,
		"aria-label": F("file.open", { file: x(t) }),
		children: C("img", {
			src: i.value || void 0,
			alt: t,
			onLoad: () => a.value = 0,
			onError: () => {
				i.value && (a.value += 1, a.value > 1 ? r() : o(!0));
			}
		})
	});
}
function lo({ seq: e, name: t, model: n }) {
	let r = S(!1), i = () => {
		r.value && n.files?.remove(e).catch(() => r.value = !1), r.value = !0;
	};
	return r.value ? C(M, {
		small: !0,
		class: "remove",
		onClick: i,
		onBlur: () => r.value = !1,
		children: F("file.sure")
	}) : C(M, {
		bare: !0,
		small: !0,
		class: "remove",
		iconLabel: F("file.remove", { file: x(t) }),
		icon: w,
		onClick: i
	});
}
// src/conversation/timeline/Day.tsx
var Y = j(Date.now());
setInterval(() => {
	new Date().getDate() !== new Date(Y.value).getDate() && (Y.value = Date.now());
}, 3e4);
function uo({ at: e }) {
	return C("p", {
		class: "day",
		children: ue(e, Y.value)
	});
}
// src/conversation/timeline/Message.tsx
function es({ event: e, model: t, original: n, shown: r = e.text }) {
	let a = n && t.originals.value.get(e.seq), o = t.party(e.by)?.role, s = e.by === void 0 || o !== void 0 && o !== "customer";
	return C(i, { children: [C(ii, {
		text: a ? a.text : r,
		markdown: s
	}), a && C("p", {
		class: "original",
		children: n(a.until)
	})] });
}
var ts = ({ at: e }) => C("time", {
	dateTime: e,
	title: N(e),
	children: A(e)
});
function ns({ row: e, model: t, customer: n, whisper: r, author: i, original: a }) {
	let { event: o, mine: c, last: l } = e;
	if (r !== null) return C(is, {
		event: o,
		to: r,
		model: t,
		original: a
	});
	let u = t.parties.value.get(o.by ?? 0), d = o.type === "message" ? o.content : void 0, f = o.type === "message" && C(aa, {
		event: o,
		model: t,
		customer: n
	}), p = !u || u.role === "bot" || u.role === "flow", m = c ? "mine" : `theirs ${!u || u.role === "flow" ? "system" : u.role}`;
	return C("div", {
		class: `message ${m} ${l ? "last" : ""}`,
		"data-seq": o.seq,
		"data-id": o.id,
		children: [
			!c && (l ? C(_, {
				name: u?.nick ?? "",
				highlighted: !p,
				...p ? { icon: s } : {}
			}) : C("span", { class: "face none" })),
			C("div", {
				class: "what",
				children: [
					C(ao, {
						label: i,
						by: o.by,
						model: t
					}),
					C(es, {
						event: o,
						model: t,
						original: a,
						shown: d ? R(o.text, d) : o.text
					}),
					!n && f
				]
			}),
			n && f,
			C("span", {
				class: "at",
				children: [c && C(rs, {
					seq: o.seq,
					model: t
				}), C(ts, { at: o.at })]
			})
		]
	});
}
function rs({ seq: e, model: t }) {
	let n = t.read.value >= e;
	return C(i, { children: [C(n ? r : rt, { size: "small" }), C("span", {
		class: "mark",
		children: F(n ? "talk.read" : "talk.sent")
	})] });
}
function is({ event: e, to: t, ...n }) {
	return C("div", {
		class: `message whisper ${e.type}`,
		"data-seq": e.seq,
		"data-id": e.id,
		children: [
			C(E, {}),
			C("div", {
				class: "what",
				children: [C("b", { children: t }), C(es, {
					event: e,
					...n
				})]
			}),
			C("span", {
				class: "at",
				children: C(ts, { at: e.at })
			})
		]
	});
}
function as({ event: e, model: t }) {
	let { url: n } = e;
	return C("p", {
		class: "event",
		"data-seq": e.seq,
		children: [
			F("talk.shared", { name: t.isMine(e.by) ? F("talk.you") : J(t.parties.value.get(e.by ?? 0)) }),
			" ",
			/^https?:\/\//i.test(n) ? C("a", {
				href: n,
				target: "_blank",
				rel: "noopener noreferrer nofollow",
				dir: "auto",
				children: n
			}) : C("span", {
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
		e && (o && ie(o.at, s.at) === 0 || i.push({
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
function us({ model: e, events: t = e.events, Row: n = ds, describe: r = ro, whisper: i, author: a, original: o, customer: s, unread: l, pinned: u = 0, id: d, children: p }) {
	let m = c(null), g = c(!0), _ = c(0), v = c(0), y = S(Z), b = !!s, x = h(() => le(() => (e.parties.value, os(b ? te(t.value) : t.value, {
		model: e,
		describe: (t) => r(t, e),
		unread: l
	}))), [
		e,
		t,
		r,
		l,
		b
	]), w = h(() => le(() => e.outbox.value.findLast(({ frame: e }) => e.op === "send")?.n), [e]).value, T = x.value.slice(-y.value - u), ee = T.length < x.value.length, E = () => {
		let { current: e } = m;
		e && g.current && !u && (e.scrollTop = e.scrollHeight);
	}, D = () => {
		let { current: e } = m;
		e && ee && (v.current = e.scrollHeight - e.scrollTop, y.value += Z);
	};
	return f(() => {
		m.current && v.current && (m.current.scrollTop = m.current.scrollHeight - v.current), v.current = 0;
	}, [y.value]), f(() => {
		w && (g.current = !0);
	}, [w]), f(E), f(() => void (H.peek() ? Promise.resolve() : ei ??= ti()), []), I(() => {
		let { current: e } = m;
		if (!e) return;
		let t = new ResizeObserver(E);
		t.observe(e);
		for (let n of e.children) t.observe(n);
		return () => t.disconnect();
	}, [u]), C("section", {
		class: "roll",
		ref: m,
		onScroll: () => {
			let { current: e } = m;
			if (!e) return;
			let t = e.scrollTop < _.current;
			_.current = e.scrollTop;
			let n = e.scrollHeight - e.scrollTop - e.clientHeight < ls;
			g.current = n || g.current && !t, e.scrollTop < ls ? D() : g.current && y.value > Z && (y.value = Z);
		},
		tabIndex: 0,
		role: "group",
		"aria-label": F("talk.messages"),
		children: C("div", {
			class: a ? "flow authored" : "flow",
			children: [
				ee && C("button", {
					type: "button",
					class: "button bare earlier",
					onClick: D,
					children: F("talk.earlier")
				}),
				C("div", {
					class: "log",
					id: d,
					role: "log",
					"aria-label": F("talk.messages"),
					"aria-relevant": "additions",
					children: T.map((t) => C(n, {
						row: t,
						model: e,
						whisper: i,
						author: a,
						original: o,
						customer: s
					}, t.key))
				}),
				p
			]
		})
	});
}
function ds({ row: e, model: t, whisper: n, author: r, original: i, customer: a }) {
	switch (e.kind) {
		case "day": return C(uo, { at: e.at });
		case "new": return C("p", {
			class: "fresh",
			children: F("talk.new")
		});
		case "line": return C("p", {
			class: `event ${e.event.type}`,
			"data-seq": e.event.seq,
			children: e.text
		});
		case "link": return C(as, {
			event: e.event,
			model: t
		});
		case "file": return C(so, {
			event: e.event,
			isGone: e.isGone,
			model: t,
			isStaff: !!n,
			author: r?.(e.event, t),
			whisper: n?.(e, t) ?? null
		});
		case "message": return C(ns, {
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
		case "queued": return P("event.queued", { queue: e.queue });
		case "offered": return P("event.offered", { agent: e.agent });
		case "assigned": return P("event.assigned", { agent: e.agent });
		case "concluded": return P("event.concluded", { agent: e.agent });
		case "transferred": return P("event.transferred", { to: Object.values(e.to).join() });
		case "disposition": return P("event.disposition", { code: e.code });
		case "data": return P("event.data", { data: tc(e.set) });
		case "idle_alert": return P("event.idle");
		case "stopped": return P("event.stopped");
		default: return e.type, ro(e, t);
	}
}, tc = (e = {}) => Object.entries(e).map(([e, t]) => `${e} = ${x(String(t))}`).join(", "), nc = (e) => P("talk.original", { time: A(e) });
function rc(e, t) {
	let n = t.party(e.by), r = e.by_staff ?? e.by_integration, i = !n && r ? x(r) : J(n);
	return e.type === "note" ? n || r ? P("event.noteFrom", { name: i }) : P("event.note") : typeof e.audience == "object" ? P("event.toOne", {
		name: i,
		only: J(t.party(e.audience.only))
	}) : e.audience === "staff" ? P("event.toColleagues", { name: i }) : e.audience === "supervisors" ? P("event.toSupervisors", { name: i }) : null;
}
// src/staff/describeCenter.ts
function ic(e, t) {
	switch (e.type) {
		case "identified": return dc(e, t);
		case "consult_requested": {
			let n = sc(e, t), r = P(`event.invited.${e.mode}`, {
				from: n,
				to: oc(e.target)
			});
			return e.note ? `${r}: ${x(e.note)}` : r;
		}
		case "consult_offered":
		case "consult_offer_ended": return null;
		case "consult_accepted": return cc(e, t)?.mode === "consult" ? P("event.consultBegan", { name: o(e.agent) }) : null;
		case "consult_ended": return tl(e, t);
		case "parked": {
			let t = P(e.on_due === "close" ? "event.parkedToClose" : "event.parked", { due: N(e.due) });
			return e.workbin ? `${t} (${a(e.workbin)})` : t;
		}
		case "unparked": return e.why === "pull" ? null : P(e.why === "message" || e.why === "due" ? `event.unparked.${e.why}` : "event.unparked");
		case "tags_changed": {
			let t = [...e.added.map((e) => `+${L(e)}`), ...e.removed.map((e) => `−${L(e)}`)];
			return P(e.of === "contact" ? "event.contactTags" : "event.tags", { changes: t.join(", ") });
		}
		case "reply_deadline_missed": return P(e.kind === "next_reply" ? "event.missedNextReply" : "event.missedFirstReply");
		default: return e.type, ac(e, t);
	}
}
function ac(e, t) {
	if (e.type === "assigned" && e.via) return P(e.via === "warm" ? "event.warmTransfer" : "event.taken", { name: o(e.agent) });
	if (e.type === "concluded" && (e.why === "parked" || e.why === "transferred" && lc(e, t)) || e.type === "joined" && uc(e.party, t) || e.type === "left" && uc(t.party(e.party), t)) return null;
}
var oc = (e) => x("agent" in e ? o(e.agent) : g(e.queue));
function sc({ by: e, by_staff: t, by_integration: n }, r) {
	return x(r.party(e)?.nick || (t ? o(t) : n) || P("role.system"));
}
function Q(e, t, n) {
	return e.events.peek().findLast((e) => e.type === t && n(e));
}
var cc = ({ consult: e }, t) => Q(t, "consult_requested", ({ seq: t }) => t === e), lc = ({ seq: e }, t) => Q(t, "assigned", (t) => t.seq === e + 1)?.via !== void 0, uc = (e, t) => e?.audience === "staff" && Q(t, "consult_accepted", ({ agent: t }) => t === e.agent) !== void 0;
function dc(e, t) {
	let n = Q(t, "identified", ({ seq: t }) => t < e.seq);
	return n ? n.contact_id === e.contact_id ? null : P("event.relinked") : P(e.verified ? "event.identifiedVerified" : "event.identified");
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
	return r ? n.mode === "consult" ? P("event.consultEnded", { name: o(r.agent) }) : null : P(el[e.why] ?? "event.invitationCancelled", { name: oc(n.target) });
}
// src/staff/describe.ts
var nl = ({ events: e }) => e.peek().find((e) => e.type === "created")?.service ?? "";
function rl(e, t) {
	switch (e.type) {
		case "queued": return {
			...e,
			queue: g(e.queue)
		};
		case "offered":
		case "assigned":
		case "concluded": return {
			...e,
			agent: o(e.agent)
		};
		case "transferred": {
			let { to: n } = e;
			return "step" in n ? {
				...e,
				to: { step: b(n.step, nl(t)) }
			} : {
				...e,
				to: "agent" in n ? { agent: o(n.agent) } : { queue: g(n.queue) }
			};
		}
		case "disposition": return {
			...e,
			code: v(e.code)
		};
		default: return e;
	}
}
var il = ["offered", "assigned"], al = (e, t) => {
	let n = ic(e, t);
	return n === void 0 ? il.includes(e.type) ? null : ec(rl(e, t), t) : n;
};
function ol({ by: e, by_staff: t, by_integration: n }, r) {
	let i = r.parties.value.get(e ?? 0), a = i?.role ?? (t ? "agent" : n ? "integration" : "flow"), s = i?.nick || (t ? o(t) : n);
	return [a !== "flow" && (a !== "customer" || s !== "Customer") && s && x(s), P(`role.${a}`)].filter(Boolean).join(" · ");
}
// src/staff/parts/Choose.tsx
var sl = 50;
function $(e, t) {
	let n = k(t).split(/\s+/), r = e.filter(({ label: e, hint: t = "", value: r }) => {
		let i = k(`${e} ${t} ${r}`);
		return n.every((e) => i.includes(e));
	}), [i = ""] = n, a = k(t), o = ({ label: e }) => k(e) === a ? 0 : 1, s = ({ label: e }) => +!k(e).startsWith(i);
	return r.sort((e, t) => o(e) - o(t) || (e.group === t.group ? s(e) - s(t) : 0));
}
var cl = (e, t) => e.find(({ value: e }) => e === t) ?? e.find(({ value: e, label: n }) => [e, n].some((e) => k(e) === k(t)));
function ll({ name: e, label: t, choices: n, text: r, onText: i, hint: a, trouble: o }) {
	let s = m(), l = c(null), u = c(null), d = S(!1), p = S(0), h = S(!1), g = !h.value && cl(n, r) !== void 0, _ = $(n, g ? "" : r).slice(0, sl), v = (e) => {
		d.value = e && n.length > 0, p.value = Math.max(0, g ? _.findIndex(({ label: e }) => e === r) : 0);
	}, y = (e) => e === r ? _[p.value] : $(n, e)[0], b = (e) => {
		e && i(e.label), h.value = !1, d.value = !1;
	};
	return f(() => {
		l.current && l.current.value !== r && (l.current.value = r);
	}, [r]), f(() => {
		let { current: e } = u, { current: t } = l;
		if (!e || !t || (e.togglePopover(d.value), !d.value)) return;
		let n = t.getBoundingClientRect(), r = n.bottom + e.offsetHeight + 8 < innerHeight;
		Object.assign(e.style, {
			left: `${n.left}px`,
			width: `${n.width}px`,
			top: `${r ? n.bottom + 4 : Math.max(8, n.top - e.offsetHeight - 4)}px`
		}), e.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" });
	}), C("div", {
		class: "labelled choose",
		children: [
			C("label", {
				class: "label",
				for: s,
				children: t
			}),
			C("input", {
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
				"aria-activedescendant": d.value && _[p.value] ? `${s}-${p.value}` : void 0,
				"aria-invalid": o ? !0 : void 0,
				"aria-describedby": o ? `${s}-trouble` : void 0,
				onInput: ({ currentTarget: e }) => {
					h.value = !0, i(e.value), v(!0), p.value = 0;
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
					if (t) d.value ? p.value = (p.value + t + _.length) % Math.max(1, _.length) : v(!0);
					else if (e.key === "Enter" && d.value && y(e.currentTarget.value)) b(y(e.currentTarget.value));
					else if (e.key === "Escape" && d.value) d.value = !1;
					else return;
					e.preventDefault(), e.stopPropagation();
				}
			}),
			C("div", {
				id: `${s}-list`,
				ref: u,
				popover: "manual",
				role: "listbox",
				"aria-label": t,
				class: "menu choices",
				children: [_.map((e, t) => C("div", {
					id: `${s}-${t}`,
					role: "option",
					tabIndex: -1,
					"aria-selected": t === p.value,
					"data-value": e.value,
					onPointerDown: (e) => e.preventDefault(),
					onClick: () => b(e),
					children: [C("span", {
						class: "cut",
						dir: "auto",
						children: e.label
					}), C("span", {
						class: "soft small-text cut",
						children: e.hint ?? e.group
					})]
				}, e.value + e.group)), _.length === 0 && C("div", {
					tabIndex: -1,
					class: "soft",
					role: "option",
					"aria-selected": "false",
					"aria-disabled": "true",
					children: P("choose.none")
				})]
			}),
			o && C("p", {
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
function dl({ label: e, addLabel: t, tags: n, available: r, onChange: i, id: a }) {
	let o = S(""), s = r.filter((e) => !n.includes(e)).map((e) => ({
		value: e,
		label: L(e)
	})), c = i && s.length > 0;
	if (n.length === 0 && !c) return null;
	let l = $(s, o.value).slice(0, ul), u = (e, t) => {
		e && (t.closest("[popover]")?.hidePopover(), o.value = "", i?.({ add: [e] }));
	};
	return C("div", {
		class: "tags",
		role: "group",
		"aria-label": e,
		children: [n.map((e) => C("span", {
			class: "chip",
			children: [L(e), i && C("button", {
				type: "button",
				"aria-label": P("tags.remove", { tag: L(e) }),
				onClick: () => i({ remove: [e] }),
				children: C(w, { size: "small" })
			})]
		}, e)), c && C(se, {
			...a ? { id: a } : {},
			label: t,
			icon: ce,
			worded: !0,
			children: [
				C("input", {
					class: "field",
					"aria-label": P("tags.find"),
					placeholder: P("tags.find"),
					value: o.value,
					onInput: ({ currentTarget: e }) => o.value = e.value,
					onKeyDown: (e) => {
						e.key !== "Enter" || e.isComposing || (e.preventDefault(), u($(s, e.currentTarget.value)[0]?.value, e.currentTarget));
					}
				}),
				l.map(({ value: e, label: t }) => C(M, {
					bare: !0,
					small: !0,
					onClick: ({ currentTarget: t }) => u(e, t),
					children: t
				}, e)),
				l.length === 0 && C("p", {
					class: "soft",
					children: P("choose.none")
				})
			]
		})]
	});
}
// src/staff/record.ts
async function eu(e, t = "") {
	let { events: n } = await d("GET /v1/records/{session}/transcript", {
		path: { session: e },
		query: { through: t },
		timeoutMs: 6e4
	}), r = new de({
		session: e,
		store: new D("sessionStorage", "holdfast.past."),
		isMe: (e) => e.agent === l.peek()?.agent,
		token: () => l.peek()?.token ?? "",
		through: t,
		transmit: () => {},
		reconnect: () => {}
	});
	for (let e of n) r.receive({ event: e });
	return r;
}
export { R as A, ln as C, lt as D, ut as E, dt as O, ai as S, en as T, ua as _, cl as a, U as b, oc as c, us as d, ds as f, eo as g, J as h, $ as i, ot as j, ct as k, nc as l, io as m, dl as n, ol as o, so as p, ll as r, al as s, eu as t, rc as u, oa as v, on as w, ii as x, q as y };
