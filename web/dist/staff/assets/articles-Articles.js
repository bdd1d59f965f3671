import { $ as e, Br as t, Er as n, Et as r, Ir as i, Jt as a, Mn as o, Nr as s, Q as c, Rn as l, S as u, Vr as d, Yn as f, b as p, br as m, et as h, fn as g, fr as _, ft as v, ir as y, it as b, l as x, pn as S, pr as C, pt as w, rr as T, tt as E, vn as D, xr as O, y as k } from "./shared.js";
import { E as A, w as j } from "./talk.js";
// src/admin/articles/i18n.ts
var M = O({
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
	"import.overwrite": "Overwrite Internal, units and example questions, even if the files do not set them",
	"import.kept": "These stay internal, although their files do not say so",
	public: "Public",
	masked: "Customers will see a part of the text masked, such as an IBAN. An admin can add an exception to the masks.",
	"import.prune": "Remove all articles that are not in these files",
	"import.pruneUnits": "Remove all articles of the chosen units that are not in these files",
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
	warning: "Warning: {message}.",
	warnings: {
		one: "{count} warning",
		other: "{count} warnings"
	},
	same: "There is nothing to change.",
	version: "Version {version}",
	versions: "Versions",
	"versions.none": "There are no versions yet.",
	"versions.active": "Active",
	"versions.compare": "Compare",
	"versions.restore": "Restore version {version}",
	"versions.older": "Older",
	"versions.newest": "Newest"
}, { de: () => m(() => import("./articles-de.js"), [], import.meta.url) }), N = 3e5, P = (e) => e.field && e.detail ? y(b(e.detail)) : E(e), F = (e) => k({
	article: "",
	view: "",
	...e
}, { step: !0 }), I = (e) => ({ "If-Match": String(e) }), L = () => o("GET /v1/knowledge/articles", { timeoutMs: N }), R = (e, t) => o("GET /v1/knowledge/articles/{article}", {
	path: { article: e },
	query: t ? { version: t } : {}
});
function z(e, t) {
	let n = [...e.toLowerCase()].slice(0, 30).join("").match(/[\p{L}\p{N}]+/gu)?.join("-") ?? "article", r = n;
	for (let e = 2; t.includes(r); e += 1) r = `${n}-${e}`;
	return r;
}
// src/admin/articles/parts.tsx
var B = 500, V = [
	"title",
	"text",
	"language",
	"url",
	"units",
	"questions",
	"internal"
], H = [
	"removed",
	"changed",
	"added"
];
function U({ title: e, children: t }) {
	return g("div", {
		class: "row",
		children: [
			g("h2", {
				class: "grow cut",
				dir: "auto",
				children: e
			}),
			t,
			g(v, {
				bare: !0,
				icon: r,
				iconLabel: M("back"),
				onClick: () => F({})
			})
		]
	});
}
var W = ({ text: e }) => e ? g("p", {
	class: "refusal",
	role: "alert",
	children: e
}) : null;
function G({ label: e, checked: t, onChange: n }) {
	return g("label", {
		class: "row",
		children: [g("input", {
			type: "checkbox",
			checked: t,
			onChange: ({ currentTarget: e }) => n(e.checked)
		}), e]
	});
}
var K = ({ units: e, may_share: t }) => t && e.length > 1 ? [] : e;
function q({ list: e, units: t, onChange: n }) {
	let r = [...new Set([...e.units, ...t])];
	return r.length < 2 ? null : g("fieldset", { children: [g("legend", { children: [
		g("b", { children: M("field.units") }),
		" ",
		e.may_share && g("span", {
			class: "soft",
			children: M("units.hint")
		})
	] }), g("div", {
		class: "row wraps",
		children: r.map((e) => g(G, {
			label: T(e, D.value?.units.find((t) => t.unit === e)?.title),
			checked: t.includes(e),
			onChange: (r) => n(r ? [...t, e] : t.filter((t) => t !== e))
		}, e))
	})] });
}
function J({ title: e, rows: t, open: n }) {
	return t.length === 0 ? null : g("details", {
		class: "article-changes",
		open: n,
		children: [g("summary", { children: e }), g("ul", { children: [t.slice(0, B).map(([e, t], n) => g("li", { children: [
			g("bdi", { children: e }),
			" ",
			g("span", {
				class: "soft",
				children: t
			})
		] }, n)), t.length > B && g("li", {
			class: "soft",
			children: M("more", { count: t.length - B })
		})] })]
	});
}
function Y({ result: { changes: e, skipped: t, kept_internal: n, warnings: r = [] } }) {
	let i = (e) => V.filter((t) => e.includes(t)).map((e) => M(`field.${e}`));
	return g(d, { children: [
		g(J, {
			title: M("skipped", { count: t.length }),
			rows: t.map(({ source: e, cause: t }) => [e, y(b(t))]),
			open: t.some(({ error: e }) => e)
		}),
		g(J, {
			title: M("warnings", { count: r.length }),
			rows: r.map(({ source: e, message: t }) => [e, y(b(t))]),
			open: !0
		}),
		g(J, {
			title: M("import.kept"),
			rows: n.map((e) => [e, ""]),
			open: !0
		}),
		g(J, {
			title: M("masked"),
			rows: e.filter(({ masked: e }) => e).map(({ title: e }) => [e, ""]),
			open: !0
		}),
		H.map((t) => {
			let n = e.filter(({ change: e }) => e === t), r = n.map(({ title: e, fields: t, internal: n }) => [e, [M(n ? "field.internal" : "public"), i(t).join(", ")].filter(Boolean).join(" · ")]);
			return g(J, {
				title: M(t, { count: n.length }),
				rows: r,
				open: n.length <= 20
			}, t);
		}),
		e.length === 0 && g("p", { children: M("same") })
	] });
}
// src/admin/articles/Editor.tsx
function ee(e) {
	let { id: t, list: n, reload: r } = e, i = h(async () => t ? R(t) : null, t, n.version), [a, o] = [i.data.value, i.problem.value];
	return t && !a ? g(W, { text: o ? c(o, P) : "" }) : g(te, {
		...e,
		stored: a,
		reload: () => r().then(() => i.load())
	});
}
function te({ id: r, list: i, reload: a, saved: c, stored: u }) {
	let d = s(() => new f("sessionStorage", `holdfast.articles.${l.peek()?.agent}.`), []), p = n(d.get(r) ?? null), { content: m, from: h } = p.value ?? {
		content: u ?? {
			title: "",
			text: "",
			units: K(i)
		},
		from: u
	}, { busy: _, error: S, run: C } = e(P), w = n(!1), T = i.articles.find((e) => e.id === r)?.editable === !1, E = (e) => {
		[p.value, c.value] = [e, null], d.set(r, e);
	}, D = (e) => E({
		from: h,
		content: {
			...m,
			...e
		}
	});
	t(() => {
		let e = x();
		e && !T && D({ questions: [...new Set([...m.questions ?? [], e])] });
	}, []);
	let O = async (e) => {
		let { version: t, articles: n } = await L(), i = n.map((e) => e.id), s = i.includes(r) ? await R(r, t) : null;
		if (JSON.stringify(s) !== JSON.stringify(h)) return E({
			content: m,
			from: s
		}), S.value = M("conflict"), a();
		let l = r || z(m.title, i), u = {
			path: { article: l },
			header: I(t),
			timeoutMs: N
		}, { changes: d, warnings: f = [] } = e ? await o("PUT /v1/knowledge/articles/{article}", {
			...u,
			body: e
		}) : await o("DELETE /v1/knowledge/articles/{article}", u);
		await a(), E(null);
		let p = f.map(({ message: e }) => M("warning", { message: y(b(e)) }));
		d.some(({ masked: e }) => e) && p.push(M("masked")), c.value = {
			id: l,
			notes: p
		}, e && r || F(e ? { article: l } : {});
	}, k = () => {
		w.value && C(() => O(null)), w.value = !w.value;
	};
	return g("form", {
		class: "article-form",
		"aria-busy": _.value,
		onSubmit: (e) => {
			e.preventDefault(), C(() => O(m));
		},
		children: [
			g(U, {
				title: u?.title ?? M("new"),
				children: r && g("span", {
					class: "soft small-text cut",
					children: M("id", { id: r })
				})
			}),
			g("fieldset", {
				disabled: T || _.value,
				children: g(ne, {
					list: i,
					content: m,
					onChange: D
				})
			}),
			g("p", {
				class: "soft",
				children: M(T ? "foreign" : "personal")
			}),
			g(W, { text: S.value }),
			g("div", {
				class: "row wraps",
				hidden: T,
				children: [
					g(v, {
						primary: !0,
						type: "submit",
						children: M("save")
					}),
					p.value && g(v, {
						bare: !0,
						onClick: () => E(null),
						children: M("discard")
					}),
					g("span", {
						class: "grow soft",
						role: "status",
						children: c.value?.id === r && [M("saved"), ...c.value.notes].join(" ")
					}),
					r && g(v, {
						bare: !w.value,
						onClick: k,
						children: M(w.value ? "delete.sure" : "delete")
					})
				]
			})
		]
	});
}
function ne({ list: e, content: t, onChange: n }) {
	let r = (e) => ({
		label: M(`field.${e}`),
		value: t[e] ?? "",
		onInput: ({ currentTarget: t }) => n({ [e]: t.value })
	});
	return g(d, { children: [
		g(w, {
			...r("title"),
			required: !0,
			maxLength: 300
		}),
		g("div", {
			class: "pair",
			children: [g(w, {
				...r("text"),
				hint: "Markdown",
				required: !0,
				lines: 10
			}), g("section", {
				class: "labelled article-preview",
				"aria-label": M("preview"),
				children: [g("span", {
					class: "label",
					children: M("preview")
				}), g(j, {
					text: t.text,
					markdown: !0
				})]
			})]
		}),
		g(w, {
			label: M("field.questions"),
			hint: M("questions.hint"),
			lines: 3,
			value: t.questions?.join("\n") ?? "",
			onInput: ({ currentTarget: e }) => n({ questions: e.value.split("\n") })
		}),
		g("div", {
			class: "pair",
			children: [g(w, {
				...r("url"),
				hint: M("optional"),
				type: "url"
			}), g(w, {
				...r("language"),
				hint: M("language.hint")
			})]
		}),
		g(q, {
			list: e,
			units: t.units ?? [],
			onChange: (e) => n({ units: e })
		}),
		g(G, {
			label: M("internal.long"),
			checked: t.internal === !0,
			onChange: (e) => n({ internal: e })
		})
	] });
}
// src/admin/articles/Import.tsx
var re = 24 << 20, X = /\.(md|markdown|mdx|txt|x?html?|[ct]sv|xlsx?|ods|(nd)?jsonl?)$/i, Z = (e) => e.webkitRelativePath.replace(/^[^/]*\//, "") || e.name;
function ie(e) {
	return new Promise((t, n) => {
		let r = new FileReader();
		r.onload = () => t({
			name: Z(e),
			content: String(r.result).split("base64,")[1] ?? ""
		}), r.onerror = () => n(M("import.unreadable", { name: Z(e) })), r.readAsDataURL(X.test(e.name) ? e : new Blob());
	});
}
function ae({ list: t, reload: r }) {
	let i = n({
		files: [],
		units: K(t)
	}), a = n(null), s = n(""), { busy: c, error: l, run: u } = e(P), { files: d, prune: f, overwrite: p, units: m = [], base_url: h } = i.value, _ = (e) => {
		[i.value, a.value, s.value] = [
			{
				...i.value,
				...e
			},
			null,
			""
		];
	}, y = async () => {
		a.value = await o("POST /v1/knowledge/import", {
			query: { dry_run: !0 },
			body: i.value,
			timeoutMs: N
		});
	}, b = async (e) => {
		let t = e.filter((e) => !/(^|\/)\./.test(Z(e)));
		_({ files: [] }), t.reduce((e, t) => e + (X.test(t.name) ? t.size : 0), 0) > re ? l.value = M("import.tooLarge") : (_({
			files: await Promise.all(t.map(ie)),
			folder: e[0]?.webkitRelativePath.split("/")[0] ?? ""
		}), await y());
	}, x = async ({ version: e }) => {
		a.value = null;
		let t = await o("POST /v1/knowledge/import", {
			header: I(e),
			body: i.value,
			timeoutMs: N
		});
		_({ files: [] }), await r(), s.value = M("applied", {
			count: t.changes.length,
			version: t.version
		});
	}, S = a.value;
	return g("form", {
		"aria-busy": c.value,
		onSubmit: (e) => {
			e.preventDefault(), u(() => S ? x(S) : y());
		},
		children: [
			g(U, { title: M("import.title") }),
			g("p", {
				class: "soft",
				children: [
					M("import.formats"),
					" ",
					M("personal")
				]
			}),
			g("fieldset", {
				disabled: c.value,
				children: [
					g("div", {
						class: "row wraps",
						children: [
							g(Q, {
								label: M("import.files"),
								onChoose: (e) => void u(() => b(e))
							}),
							g(Q, {
								label: M("import.folder"),
								onChoose: (e) => void u(() => b(e)),
								isFolder: !0
							}),
							d.length > 0 && g("span", {
								class: "soft",
								children: M("import.chosen", { count: d.length })
							})
						]
					}),
					g(w, {
						label: M("import.base"),
						hint: M("import.base.hint"),
						type: "url",
						value: h ?? "",
						onInput: ({ currentTarget: e }) => _({ base_url: e.value })
					}),
					g(q, {
						list: t,
						units: m,
						onChange: (e) => _({ units: e })
					}),
					g(G, {
						label: M("import.overwrite"),
						checked: p === !0,
						onChange: (e) => _({ overwrite: e })
					}),
					g(G, {
						label: M(m.length > 0 && m.length < t.units.length ? "import.pruneUnits" : "import.prune"),
						checked: f === !0,
						onChange: (e) => _({ prune: e })
					})
				]
			}),
			g(W, { text: l.value }),
			S && g(Y, { result: S }),
			g("div", {
				class: "row",
				children: [d.length > 0 && S?.changes.length !== 0 && g(v, {
					primary: !0,
					type: "submit",
					children: S ? M("apply", { count: S.changes.length }) : M("import.check")
				}), g("span", {
					role: "status",
					children: c.value ? M("working") : s.value
				})]
			})
		]
	});
}
function Q({ label: e, isFolder: t, onChoose: n }) {
	let r = i(null);
	return g(d, { children: [g(v, {
		onClick: () => r.current?.click(),
		children: e
	}), g("input", {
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
function oe({ list: t, reload: r }) {
	let i = n(0), a = { before: i.value || t.version + 1 }, { data: s } = h(() => o("GET /v1/knowledge/versions", { query: a }), String(a.before)), c = n(null), { busy: l, error: u, run: d } = e(P), f = async (e) => {
		let t = await o("POST /v1/knowledge/restore", {
			query: { dry_run: !0 },
			body: { version: e },
			timeoutMs: N
		});
		c.value = {
			version: e,
			result: t
		};
	}, p = async (e, t) => {
		await o("POST /v1/knowledge/restore", {
			header: I(t),
			body: { version: e },
			timeoutMs: N
		}), [c.value, i.value] = [null, 0], await r();
	}, [m, y] = [c.value, s.value?.versions.at(-1)?.version ?? 0];
	return g("form", {
		"aria-busy": l.value,
		children: [
			g(U, { title: M("versions") }),
			g(W, { text: u.value }),
			t.version === 0 && g("p", {
				class: "soft",
				children: M("versions.none")
			}),
			g("ul", {
				class: "article-versions",
				children: s.value?.versions.map(({ version: e, at: n, author: r }) => g("li", { children: [
					g("div", {
						class: "row",
						children: [
							g("b", { children: M("version", { version: e }) }),
							g("span", {
								class: "grow soft",
								children: [
									_(n),
									" · ",
									S(r.replace(/^\w+:/, ""))
								]
							}),
							e === t.version ? g("span", {
								class: "chip",
								children: M("versions.active")
							}) : g(v, {
								small: !0,
								onClick: () => void d(() => f(e)),
								children: M("versions.compare")
							})
						]
					}),
					m?.version === e && g(Y, { result: m.result }),
					m?.version === e && m.result.changes.length > 0 && g("div", { children: g(v, {
						primary: !0,
						onClick: () => void d(() => p(e, m.result.version)),
						children: M("versions.restore", { version: e })
					}) })
				] }, e))
			}),
			g("div", {
				class: "row",
				children: [i.value > 0 && g(v, {
					onClick: () => i.value = 0,
					children: M("versions.newest")
				}), y > 1 && g(v, {
					onClick: () => i.value = y,
					children: M("versions.older")
				})]
			})
		]
	});
}
// src/admin/articles/Articles.tsx
var $ = 200, se = 5e3;
function ce({ tabs: e }) {
	let r = h(L, ""), { article: i = "", view: a } = p.value, [o, s] = [r.data.value, r.problem.value], l = n(null), u = () => r.load();
	return t(() => void A(), []), t(() => {
		let e = o?.search === "indexing" || o?.search === "failing" ? setTimeout(u, se) : void 0;
		return () => clearTimeout(e);
	}, [o]), g("main", {
		class: `library articles ${i || a ? "edits" : ""}`,
		children: [
			g("h1", {
				class: "unseen",
				children: M("title")
			}),
			g("div", {
				class: "entries",
				children: [
					e,
					o && g(le, {
						list: o,
						open: i
					}),
					s && g("p", {
						class: "empty",
						role: "alert",
						children: c(s)
					})
				]
			}),
			g("div", {
				class: "leaf",
				children: [
					o && a === "import" && g(ae, {
						list: o,
						reload: u
					}),
					o && a === "versions" && g(oe, {
						list: o,
						reload: u
					}),
					o && (i || a === "new") && g(ee, {
						id: i,
						list: o,
						reload: u,
						saved: l
					}, i),
					o && !i && !a && g("p", {
						class: "empty",
						children: M(o.articles.length ? "choose" : "intro")
					})
				]
			})
		]
	});
}
function le({ list: e, open: t }) {
	let r = n(""), i = u(r.value), o = e.articles.filter(({ id: e, title: t }) => u(`${t} ${e}`).includes(i)).sort((e, t) => Number(t.embedding_failed) - Number(e.embedding_failed) || e.title.localeCompare(t.title));
	return g(d, { children: [
		g("div", {
			class: "row",
			children: [g("input", {
				type: "search",
				class: "field",
				"aria-label": M("find"),
				placeholder: M("find"),
				onInput: ({ currentTarget: e }) => r.value = e.value
			}), g(v, {
				icon: a,
				onClick: () => F({ view: "new" }),
				children: M("new")
			})]
		}),
		g("div", {
			class: "row article-tools",
			children: [
				g("span", {
					class: "grow soft small-text",
					role: "status",
					children: [
						M("count", { count: o.length }),
						" · ",
						M(`search.${e.search}`, { error: e.search_error ?? "" })
					]
				}),
				g(v, {
					small: !0,
					onClick: () => F({ view: "import" }),
					children: M("import")
				}),
				g(v, {
					small: !0,
					onClick: () => F({ view: "versions" }),
					children: M("versions")
				})
			]
		}),
		g("ul", { children: [o.slice(0, $).map(({ id: e, title: n, language: r, internal: i, embedding_failed: a }) => g("li", { children: g("button", {
			type: "button",
			"aria-current": t === e || void 0,
			onClick: () => F({ article: e }),
			children: [g("span", {
				class: "row",
				children: [
					g("span", {
						class: "cut grow",
						dir: "auto",
						children: n
					}),
					r && g("span", {
						class: "soft small-text",
						children: C(r)
					}),
					i && g("span", {
						class: "small-text article-internal",
						children: M("field.internal")
					})
				]
			}), a && g("span", {
				class: "soft small-text",
				children: M("search.rejected")
			})]
		}) }, e)), o.length > $ && g("li", {
			class: "empty",
			children: M("narrow")
		})] })
	] });
}
export { ce as Articles };
