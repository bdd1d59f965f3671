import { F as e, Jn as t, M as n, N as r, Nt as i, P as a, Q as o, Qt as s, Rn as c, Sn as l, Sr as u, Yn as d, Z as f, Zt as p, _r as m, dt as h, f as g, gn as _, kn as v, l as y, mr as b, nr as x, p as S, rn as C, rr as w, sr as T, x as E, xr as D, zn as O } from "./shared.js";
import { C as k, x as A } from "./talk.js";
// src/admin/articles/i18n.ts
var j = w({
	title: "Articles",
	intro: "Write or import your help articles. Then an admin can switch on the answer bot and agent assist for a service, under Automation.",
	choose: "Select an article, or write a new one.",
	find: "Find by title",
	new: "New article",
	back: "Back to the list",
	count: {
		one: "{count} article",
		other: "{count} articles"
	},
	narrow: "Search to see the other articles.",
	more: "and {count} more",
	"search.keywords": "Search by keywords",
	"search.hybrid": "Search by keywords and meaning",
	"search.indexing": "New text is found by keywords until its embeddings are ready",
	"search.failing": "The embedding model fails, so search falls back to keywords: {error}",
	"search.rejected": "The embedding model rejected a passage of this article.",
	id: "ID: {id}",
	"field.title": "Title",
	"field.text": "Text",
	"field.language": "Language",
	"field.url": "Public link",
	"field.units": "Units",
	"field.questions": "Example questions",
	"field.internal": "Internal",
	optional: "optional",
	preview: "Preview",
	"questions.hint": "one per line, as customers would ask",
	"language.hint": "such as en; empty for all customers",
	"units.hint": "none means all",
	"internal.long": "Internal: only staff see it, and the bot never uses it",
	personal: "Leave out personal data: earlier versions are kept, and erasure does not cover them.",
	foreign: "This article is shared with other units. Only an admin can change it.",
	conflict: "Someone else has changed or deleted this article. Save again to replace their version, or discard your changes to see it.",
	save: "Save",
	saved: "Saved. It can be found now.",
	discard: "Discard changes",
	delete: "Delete",
	"delete.sure": "Delete for everyone",
	import: "Import",
	"import.title": "Import articles",
	"import.formats": "Markdown, web pages, spreadsheets with the columns Title and Text, and Zendesk or Intercom exports. You see the changes before they apply.",
	"import.files": "Choose files",
	"import.folder": "Choose a folder",
	"import.chosen": {
		one: "{count} file",
		other: "{count} files"
	},
	"import.base": "Address of your help pages",
	"import.base.hint": "optional; completes relative links",
	"import.prune": "Remove all articles that are not in these files",
	"import.check": "Show changes",
	"import.tooLarge": "The files are larger than 24 MiB in total. Import them in parts. Nothing was changed.",
	"import.unreadable": "{name} cannot be read. Nothing was changed.",
	working: "Working…",
	apply: {
		one: "Apply {count} change",
		other: "Apply {count} changes"
	},
	applied: {
		one: "{count} change is active as version {version}.",
		other: "{count} changes are active as version {version}."
	},
	added: "{count} to add",
	changed: "{count} to change",
	removed: "{count} to remove",
	skipped: "{count} skipped",
	same: "There is nothing to change.",
	version: "Version {version}",
	versions: "Versions",
	"versions.none": "There are no versions yet.",
	"versions.active": "Active",
	"versions.compare": "Compare",
	"versions.restore": "Restore version {version}",
	"versions.older": "Older",
	"versions.newest": "Newest"
}, { de: () => x(() => import("./articles-de.js"), [], import.meta.url) }), M = 3e5, N = (t) => t.field && t.detail ? O(t.detail) : e(t), P = (e) => g({
	article: "",
	view: "",
	...e
}, { step: !0 }), F = (e) => ({ "If-Match": String(e) }), I = () => _("GET /v1/knowledge/articles", { timeoutMs: M }), L = (e, t) => _("GET /v1/knowledge/articles/{article}", {
	path: { article: e },
	query: t ? { version: t } : {}
});
function R(e, t) {
	let n = [...e.toLowerCase()].slice(0, 30).join("").match(/[\p{L}\p{N}]+/gu)?.join("-") ?? "article", r = n;
	for (let e = 2; t.includes(r); e += 1) r = `${n}-${e}`;
	return r;
}
// src/admin/articles/parts.tsx
var z = 500, B = [
	"title",
	"text",
	"language",
	"url",
	"units",
	"questions",
	"internal"
], V = [
	"removed",
	"changed",
	"added"
];
function H({ title: e, children: t }) {
	return p("div", {
		class: "row",
		children: [
			p("h2", {
				class: "grow cut",
				dir: "auto",
				children: e
			}),
			t,
			p(f, {
				bare: !0,
				icon: h,
				iconLabel: j("back"),
				onClick: () => P({})
			})
		]
	});
}
var U = ({ text: e }) => e ? p("p", {
	class: "refusal",
	role: "alert",
	children: e
}) : null;
function W({ label: e, checked: t, onChange: n }) {
	return p("label", {
		class: "row",
		children: [p("input", {
			type: "checkbox",
			checked: t,
			onChange: ({ currentTarget: e }) => n(e.checked)
		}), e]
	});
}
var G = ({ units: e, may_share: t }) => t && e.length > 1 ? [] : e;
function K({ list: e, units: t, onChange: n }) {
	let r = [...new Set([...e.units, ...t])];
	return r.length < 2 ? null : p("fieldset", { children: [p("legend", { children: [
		p("b", { children: j("field.units") }),
		" ",
		e.may_share && p("span", {
			class: "soft",
			children: j("units.hint")
		})
	] }), p("div", {
		class: "row wraps",
		children: r.map((e) => p(W, {
			label: c(e, C.value?.units.find((t) => t.unit === e)?.title),
			checked: t.includes(e),
			onChange: (r) => n(r ? [...t, e] : t.filter((t) => t !== e))
		}, e))
	})] });
}
function q({ title: e, rows: t, open: n }) {
	return t.length === 0 ? null : p("details", {
		class: "article-changes",
		open: n,
		children: [p("summary", { children: e }), p("ul", { children: [t.slice(0, z).map(([e, t], n) => p("li", { children: [
			p("bdi", { children: e }),
			" ",
			p("span", {
				class: "soft",
				children: t
			})
		] }, n)), t.length > z && p("li", {
			class: "soft",
			children: j("more", { count: t.length - z })
		})] })]
	});
}
function J({ result: { changes: e, skipped: t } }) {
	let n = (e) => B.filter((t) => e.includes(t)).map((e) => j(`field.${e}`));
	return p(u, { children: [
		p(q, {
			title: j("skipped", { count: t.length }),
			rows: t.map(({ source: e, cause: t }) => [e, O(t)]),
			open: t.some(({ error: e }) => e)
		}),
		V.map((t) => {
			let r = e.filter(({ change: e }) => e === t), i = r.map(({ title: e, fields: t }) => [e, n(t).join(", ")]);
			return p(q, {
				title: j(t, { count: r.length }),
				rows: i,
				open: r.length <= 20
			}, t);
		}),
		e.length === 0 && p("p", { children: j("same") })
	] });
}
// src/admin/articles/Editor.tsx
function Y(e) {
	let { id: t, list: r, reload: i } = e, o = a(async () => t ? L(t) : null, t, r.version), [s, c] = [o.data.value, o.problem.value];
	return t && !s ? p(U, { text: c ? n(c, N) : "" }) : p(ee, {
		...e,
		stored: s,
		reload: () => i().then(() => o.load())
	});
}
function ee({ id: e, list: t, reload: n, saved: i, stored: a }) {
	let o = b(() => new v("sessionStorage", `holdfast.articles.${l.peek()?.agent}.`), []), s = T(o.get(e) ?? null), { content: c, from: u } = s.value ?? {
		content: a ?? {
			title: "",
			text: "",
			units: G(t)
		},
		from: a
	}, { busy: d, error: m, run: h } = r(N), g = T(!1), x = t.articles.find((t) => t.id === e)?.editable === !1, S = (t) => {
		[s.value, i.value] = [t, ""], o.set(e, t);
	}, C = (e) => S({
		from: u,
		content: {
			...c,
			...e
		}
	});
	D(() => {
		let e = y();
		e && !x && C({ questions: [...new Set([...c.questions ?? [], e])] });
	}, []);
	let w = async (t) => {
		let { version: r, articles: a } = await I(), o = a.map((e) => e.id), s = o.includes(e) ? await L(e, r) : null;
		if (JSON.stringify(s) !== JSON.stringify(u)) return S({
			content: c,
			from: s
		}), m.value = j("conflict"), n();
		let l = e || R(c.title, o), d = {
			path: { article: l },
			header: F(r),
			timeoutMs: M
		};
		t ? await _("PUT /v1/knowledge/articles/{article}", {
			...d,
			body: t
		}) : await _("DELETE /v1/knowledge/articles/{article}", d), await n(), S(null), i.value = l, t && e || P(t ? { article: l } : {});
	};
	return p("form", {
		class: "article-form",
		"aria-busy": d.value,
		onSubmit: (e) => {
			e.preventDefault(), h(() => w(c));
		},
		children: [
			p(H, {
				title: a?.title ?? j("new"),
				children: e && p("span", {
					class: "soft small-text cut",
					children: j("id", { id: e })
				})
			}),
			p("fieldset", {
				disabled: x || d.value,
				children: p(te, {
					list: t,
					content: c,
					onChange: C
				})
			}),
			p("p", {
				class: "soft",
				children: j(x ? "foreign" : "personal")
			}),
			p(U, { text: m.value }),
			p("div", {
				class: "row wraps",
				hidden: x,
				children: [
					p(f, {
						primary: !0,
						type: "submit",
						children: j("save")
					}),
					s.value && p(f, {
						bare: !0,
						onClick: () => S(null),
						children: j("discard")
					}),
					p("span", {
						class: "grow soft",
						role: "status",
						children: e && i.value === e && j("saved")
					}),
					e && p(f, {
						bare: !g.value,
						onClick: () => {
							g.value && h(() => w(null)), g.value = !g.value;
						},
						children: j(g.value ? "delete.sure" : "delete")
					})
				]
			})
		]
	});
}
function te({ list: e, content: t, onChange: n }) {
	let r = (e) => ({
		label: j(`field.${e}`),
		value: t[e] ?? "",
		onInput: ({ currentTarget: t }) => n({ [e]: t.value })
	});
	return p(u, { children: [
		p(o, {
			...r("title"),
			required: !0,
			maxLength: 300
		}),
		p("div", {
			class: "pair",
			children: [p(o, {
				...r("text"),
				hint: "Markdown",
				required: !0,
				lines: 10
			}), p("section", {
				class: "labelled article-preview",
				"aria-label": j("preview"),
				children: [p("span", {
					class: "label",
					children: j("preview")
				}), p(A, {
					text: t.text,
					markdown: !0
				})]
			})]
		}),
		p(o, {
			label: j("field.questions"),
			hint: j("questions.hint"),
			lines: 3,
			value: t.questions?.join("\n") ?? "",
			onInput: ({ currentTarget: e }) => n({ questions: e.value.split("\n") })
		}),
		p("div", {
			class: "pair",
			children: [p(o, {
				...r("url"),
				hint: j("optional"),
				type: "url"
			}), p(o, {
				...r("language"),
				hint: j("language.hint")
			})]
		}),
		p(K, {
			list: e,
			units: t.units ?? [],
			onChange: (e) => n({ units: e })
		}),
		p(W, {
			label: j("internal.long"),
			checked: t.internal === !0,
			onChange: (e) => n({ internal: e })
		})
	] });
}
// src/admin/articles/Import.tsx
var ne = 24 << 20, X = /\.(md|markdown|mdx|txt|x?html?|[ct]sv|xlsx?|ods|(nd)?jsonl?)$/i, Z = (e) => e.webkitRelativePath.replace(/^[^/]*\//, "") || e.name;
function re(e) {
	return new Promise((t, n) => {
		let r = new FileReader();
		r.onload = () => t({
			name: Z(e),
			content: String(r.result).split("base64,")[1] ?? ""
		}), r.onerror = () => n(j("import.unreadable", { name: Z(e) })), r.readAsDataURL(X.test(e.name) ? e : new Blob());
	});
}
function ie({ list: e, reload: t }) {
	let n = T({
		files: [],
		units: G(e)
	}), i = T(null), a = T(""), { busy: s, error: c, run: l } = r(N), { files: u, prune: d, units: m = [], base_url: h } = n.value, g = (e) => {
		[n.value, i.value, a.value] = [
			{
				...n.value,
				...e
			},
			null,
			""
		];
	}, v = async () => {
		i.value = await _("POST /v1/knowledge/import", {
			query: { dry_run: !0 },
			body: n.value,
			timeoutMs: M
		});
	}, y = async (e) => {
		let t = e.filter((e) => !/(^|\/)\./.test(Z(e)));
		g({ files: [] }), t.reduce((e, t) => e + (X.test(t.name) ? t.size : 0), 0) > ne ? c.value = j("import.tooLarge") : (g({ files: await Promise.all(t.map(re)) }), await v());
	}, b = async ({ version: e }) => {
		i.value = null;
		let r = await _("POST /v1/knowledge/import", {
			header: F(e),
			body: n.value,
			timeoutMs: M
		});
		g({ files: [] }), await t(), a.value = j("applied", {
			count: r.changes.length,
			version: r.version
		});
	}, x = i.value;
	return p("form", {
		"aria-busy": s.value,
		onSubmit: (e) => {
			e.preventDefault(), l(() => x ? b(x) : v());
		},
		children: [
			p(H, { title: j("import.title") }),
			p("p", {
				class: "soft",
				children: [
					j("import.formats"),
					" ",
					j("personal")
				]
			}),
			p("fieldset", {
				disabled: s.value,
				children: [
					p("div", {
						class: "row wraps",
						children: [
							p(Q, {
								label: j("import.files"),
								onChoose: (e) => void l(() => y(e))
							}),
							p(Q, {
								label: j("import.folder"),
								onChoose: (e) => void l(() => y(e)),
								isFolder: !0
							}),
							u.length > 0 && p("span", {
								class: "soft",
								children: j("import.chosen", { count: u.length })
							})
						]
					}),
					p(o, {
						label: j("import.base"),
						hint: j("import.base.hint"),
						type: "url",
						value: h ?? "",
						onInput: ({ currentTarget: e }) => g({ base_url: e.value })
					}),
					p(K, {
						list: e,
						units: m,
						onChange: (e) => g({ units: e })
					}),
					p(W, {
						label: j("import.prune"),
						checked: d === !0,
						onChange: (e) => g({ prune: e })
					})
				]
			}),
			p(U, { text: c.value }),
			x && p(J, { result: x }),
			p("div", {
				class: "row",
				children: [u.length > 0 && x?.changes.length !== 0 && p(f, {
					primary: !0,
					type: "submit",
					children: x ? j("apply", { count: x.changes.length }) : j("import.check")
				}), p("span", {
					role: "status",
					children: s.value ? j("working") : a.value
				})]
			})
		]
	});
}
function Q({ label: e, isFolder: t, onChoose: n }) {
	let r = m(null);
	return p(u, { children: [p(f, {
		onClick: () => r.current?.click(),
		children: e
	}), p("input", {
		ref: r,
		type: "file",
		hidden: !0,
		multiple: !0,
		...t && { webkitdirectory: !0 },
		onChange: ({ currentTarget: e }) => {
			n([...e.files ?? []]), e.value = "";
		}
	})] });
}
// src/admin/articles/Versions.tsx
function ae({ list: e, reload: n }) {
	let i = T(0), o = { before: i.value || e.version + 1 }, { data: c } = a(() => _("GET /v1/knowledge/versions", { query: o }), String(o.before)), l = T(null), { busy: u, error: d, run: m } = r(N), h = async (e) => {
		let t = await _("POST /v1/knowledge/restore", {
			query: { dry_run: !0 },
			body: { version: e },
			timeoutMs: M
		});
		l.value = {
			version: e,
			result: t
		};
	}, g = async (e, t) => {
		await _("POST /v1/knowledge/restore", {
			header: F(t),
			body: { version: e },
			timeoutMs: M
		}), [l.value, i.value] = [null, 0], await n();
	}, [v, y] = [l.value, c.value?.versions.at(-1)?.version ?? 0];
	return p("form", {
		"aria-busy": u.value,
		children: [
			p(H, { title: j("versions") }),
			p(U, { text: d.value }),
			e.version === 0 && p("p", {
				class: "soft",
				children: j("versions.none")
			}),
			p("ul", {
				class: "article-versions",
				children: c.value?.versions.map(({ version: n, at: r, author: i }) => p("li", { children: [
					p("div", {
						class: "row",
						children: [
							p("b", { children: j("version", { version: n }) }),
							p("span", {
								class: "grow soft",
								children: [
									t(r),
									" · ",
									s(i.replace(/^\w+:/, ""))
								]
							}),
							n === e.version ? p("span", {
								class: "chip",
								children: j("versions.active")
							}) : p(f, {
								small: !0,
								onClick: () => void m(() => h(n)),
								children: j("versions.compare")
							})
						]
					}),
					v?.version === n && p(J, { result: v.result }),
					v?.version === n && v.result.changes.length > 0 && p("div", { children: p(f, {
						primary: !0,
						onClick: () => void m(() => g(n, v.result.version)),
						children: j("versions.restore", { version: n })
					}) })
				] }, n))
			}),
			p("div", {
				class: "row",
				children: [i.value > 0 && p(f, {
					onClick: () => i.value = 0,
					children: j("versions.newest")
				}), y > 1 && p(f, {
					onClick: () => i.value = y,
					children: j("versions.older")
				})]
			})
		]
	});
}
// src/admin/articles/Articles.tsx
var $ = 200, oe = 5e3;
function se({ tabs: e }) {
	let t = a(I, ""), { article: r = "", view: i } = S.value, [o, s] = [t.data.value, t.problem.value], c = T(""), l = () => t.load();
	return D(() => void k(), []), D(() => {
		let e = o?.search === "indexing" || o?.search === "failing" ? setTimeout(l, oe) : void 0;
		return () => clearTimeout(e);
	}, [o]), p("main", {
		class: `library articles ${r || i ? "edits" : ""}`,
		children: [
			p("h1", {
				class: "unseen",
				children: j("title")
			}),
			p("div", {
				class: "entries",
				children: [
					e,
					o && p(ce, {
						list: o,
						open: r
					}),
					s && p("p", {
						class: "empty",
						role: "alert",
						children: n(s)
					})
				]
			}),
			p("div", {
				class: "leaf",
				children: [
					o && i === "import" && p(ie, {
						list: o,
						reload: l
					}),
					o && i === "versions" && p(ae, {
						list: o,
						reload: l
					}),
					o && (r || i === "new") && p(Y, {
						id: r,
						list: o,
						reload: l,
						saved: c
					}, r),
					o && !r && !i && p("p", {
						class: "empty",
						children: j(o.articles.length ? "choose" : "intro")
					})
				]
			})
		]
	});
}
function ce({ list: e, open: t }) {
	let n = T(""), r = E(n.value), a = e.articles.filter(({ id: e, title: t }) => E(`${t} ${e}`).includes(r)).sort((e, t) => Number(t.embedding_failed) - Number(e.embedding_failed) || e.title.localeCompare(t.title));
	return p(u, { children: [
		p("div", {
			class: "row",
			children: [p("input", {
				type: "search",
				class: "field",
				"aria-label": j("find"),
				placeholder: j("find"),
				onInput: ({ currentTarget: e }) => n.value = e.value
			}), p(f, {
				icon: i,
				onClick: () => P({ view: "new" }),
				children: j("new")
			})]
		}),
		p("div", {
			class: "row article-tools",
			children: [
				p("span", {
					class: "grow soft small-text",
					role: "status",
					children: [
						j("count", { count: a.length }),
						" · ",
						j(`search.${e.search}`, { error: e.search_error ?? "" })
					]
				}),
				p(f, {
					small: !0,
					onClick: () => P({ view: "import" }),
					children: j("import")
				}),
				p(f, {
					small: !0,
					onClick: () => P({ view: "versions" }),
					children: j("versions")
				})
			]
		}),
		p("ul", { children: [a.slice(0, $).map(({ id: e, title: n, language: r, internal: i, embedding_failed: a }) => p("li", { children: p("button", {
			type: "button",
			"aria-current": t === e || void 0,
			onClick: () => P({ article: e }),
			children: [p("span", {
				class: "row",
				children: [
					p("span", {
						class: "cut grow",
						dir: "auto",
						children: n
					}),
					r && p("span", {
						class: "soft small-text",
						children: d(r)
					}),
					i && p("span", {
						class: "small-text article-internal",
						children: j("field.internal")
					})
				]
			}), a && p("span", {
				class: "soft small-text",
				children: j("search.rejected")
			})]
		}) }, e)), a.length > $ && p("li", {
			class: "empty",
			children: j("narrow")
		})] })
	] });
}
export { se as Articles };
