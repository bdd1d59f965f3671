import { $n as e, B as t, C as n, Dn as r, Dr as i, Er as a, F as o, I as s, L as c, P as l, Pn as u, Rt as d, Sr as f, Un as p, Wn as m, cn as h, cr as g, er as _, f as v, fr as y, gt as b, l as x, nn as S, nt as C, p as w, rn as T, rt as E, sr as D, xn as O, yr as k } from "./shared.js";
import { S as A, w as j } from "./talk.js";
// src/admin/articles/i18n.ts
var M = g({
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
	same: "There is nothing to change.",
	version: "Version {version}",
	versions: "Versions",
	"versions.none": "There are no versions yet.",
	"versions.active": "Active",
	"versions.compare": "Compare",
	"versions.restore": "Restore version {version}",
	"versions.older": "Older",
	"versions.newest": "Newest"
}, { de: () => D(() => import("./articles-de.js"), [], import.meta.url) }), N = 3e5, P = (e) => e.field && e.detail ? m(t(e.detail)) : c(e), F = (e) => v({
	article: "",
	view: "",
	...e
}, { step: !0 }), I = (e) => ({ "If-Match": String(e) }), L = () => O("GET /v1/knowledge/articles", { timeoutMs: N }), R = (e, t) => O("GET /v1/knowledge/articles/{article}", {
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
	return S("div", {
		class: "row",
		children: [
			S("h2", {
				class: "grow cut",
				dir: "auto",
				children: e
			}),
			t,
			S(C, {
				bare: !0,
				icon: b,
				iconLabel: M("back"),
				onClick: () => F({})
			})
		]
	});
}
var W = ({ text: e }) => e ? S("p", {
	class: "refusal",
	role: "alert",
	children: e
}) : null;
function G({ label: e, checked: t, onChange: n }) {
	return S("label", {
		class: "row",
		children: [S("input", {
			type: "checkbox",
			checked: t,
			onChange: ({ currentTarget: e }) => n(e.checked)
		}), e]
	});
}
var K = ({ units: e, may_share: t }) => t && e.length > 1 ? [] : e;
function q({ list: e, units: t, onChange: n }) {
	let r = [...new Set([...e.units, ...t])];
	return r.length < 2 ? null : S("fieldset", { children: [S("legend", { children: [
		S("b", { children: M("field.units") }),
		" ",
		e.may_share && S("span", {
			class: "soft",
			children: M("units.hint")
		})
	] }), S("div", {
		class: "row wraps",
		children: r.map((e) => S(G, {
			label: p(e, h.value?.units.find((t) => t.unit === e)?.title),
			checked: t.includes(e),
			onChange: (r) => n(r ? [...t, e] : t.filter((t) => t !== e))
		}, e))
	})] });
}
function J({ title: e, rows: t, open: n }) {
	return t.length === 0 ? null : S("details", {
		class: "article-changes",
		open: n,
		children: [S("summary", { children: e }), S("ul", { children: [t.slice(0, B).map(([e, t], n) => S("li", { children: [
			S("bdi", { children: e }),
			" ",
			S("span", {
				class: "soft",
				children: t
			})
		] }, n)), t.length > B && S("li", {
			class: "soft",
			children: M("more", { count: t.length - B })
		})] })]
	});
}
function Y({ result: { changes: e, skipped: n, kept_internal: r } }) {
	let a = (e) => V.filter((t) => e.includes(t)).map((e) => M(`field.${e}`));
	return S(i, { children: [
		S(J, {
			title: M("skipped", { count: n.length }),
			rows: n.map(({ source: e, cause: n }) => [e, m(t(n))]),
			open: n.some(({ error: e }) => e)
		}),
		S(J, {
			title: M("import.kept"),
			rows: r.map((e) => [e, ""]),
			open: !0
		}),
		S(J, {
			title: M("masked"),
			rows: e.filter(({ masked: e }) => e).map(({ title: e }) => [e, ""]),
			open: !0
		}),
		H.map((t) => {
			let n = e.filter(({ change: e }) => e === t), r = n.map(({ title: e, fields: t, internal: n }) => [e, [M(n ? "field.internal" : "public"), a(t).join(", ")].filter(Boolean).join(" · ")]);
			return S(J, {
				title: M(t, { count: n.length }),
				rows: r,
				open: n.length <= 20
			}, t);
		}),
		e.length === 0 && S("p", { children: M("same") })
	] });
}
// src/admin/articles/Editor.tsx
function ee(e) {
	let { id: t, list: n, reload: r } = e, i = s(async () => t ? R(t) : null, t, n.version), [a, o] = [i.data.value, i.problem.value];
	return t && !a ? S(W, { text: o ? l(o, P) : "" }) : S(te, {
		...e,
		stored: a,
		reload: () => r().then(() => i.load())
	});
}
function te({ id: e, list: t, reload: n, saved: i, stored: s }) {
	let c = k(() => new u("sessionStorage", `holdfast.articles.${r.peek()?.agent}.`), []), l = y(c.get(e) ?? null), { content: d, from: f } = l.value ?? {
		content: s ?? {
			title: "",
			text: "",
			units: K(t)
		},
		from: s
	}, { busy: p, error: m, run: h } = o(P), g = y(!1), _ = t.articles.find((t) => t.id === e)?.editable === !1, v = (t) => {
		[l.value, i.value] = [t, null], c.set(e, t);
	}, b = (e) => v({
		from: f,
		content: {
			...d,
			...e
		}
	});
	a(() => {
		let e = x();
		e && !_ && b({ questions: [...new Set([...d.questions ?? [], e])] });
	}, []);
	let w = async (t) => {
		let { version: r, articles: a } = await L(), o = a.map((e) => e.id), s = o.includes(e) ? await R(e, r) : null;
		if (JSON.stringify(s) !== JSON.stringify(f)) return v({
			content: d,
			from: s
		}), m.value = M("conflict"), n();
		let c = e || z(d.title, o), l = {
			path: { article: c },
			header: I(r),
			timeoutMs: N
		}, { changes: u } = t ? await O("PUT /v1/knowledge/articles/{article}", {
			...l,
			body: t
		}) : await O("DELETE /v1/knowledge/articles/{article}", l);
		await n(), v(null), i.value = {
			id: c,
			isMasked: u.some(({ masked: e }) => e)
		}, t && e || F(t ? { article: c } : {});
	};
	return S("form", {
		class: "article-form",
		"aria-busy": p.value,
		onSubmit: (e) => {
			e.preventDefault(), h(() => w(d));
		},
		children: [
			S(U, {
				title: s?.title ?? M("new"),
				children: e && S("span", {
					class: "soft small-text cut",
					children: M("id", { id: e })
				})
			}),
			S("fieldset", {
				disabled: _ || p.value,
				children: S(ne, {
					list: t,
					content: d,
					onChange: b
				})
			}),
			S("p", {
				class: "soft",
				children: M(_ ? "foreign" : "personal")
			}),
			S(W, { text: m.value }),
			S("div", {
				class: "row wraps",
				hidden: _,
				children: [
					S(C, {
						primary: !0,
						type: "submit",
						children: M("save")
					}),
					l.value && S(C, {
						bare: !0,
						onClick: () => v(null),
						children: M("discard")
					}),
					S("span", {
						class: "grow soft",
						role: "status",
						children: i.value?.id === e && `${M("saved")} ${i.value.isMasked ? M("masked") : ""}`
					}),
					e && S(C, {
						bare: !g.value,
						onClick: () => {
							g.value && h(() => w(null)), g.value = !g.value;
						},
						children: M(g.value ? "delete.sure" : "delete")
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
	return S(i, { children: [
		S(E, {
			...r("title"),
			required: !0,
			maxLength: 300
		}),
		S("div", {
			class: "pair",
			children: [S(E, {
				...r("text"),
				hint: "Markdown",
				required: !0,
				lines: 10
			}), S("section", {
				class: "labelled article-preview",
				"aria-label": M("preview"),
				children: [S("span", {
					class: "label",
					children: M("preview")
				}), S(A, {
					text: t.text,
					markdown: !0
				})]
			})]
		}),
		S(E, {
			label: M("field.questions"),
			hint: M("questions.hint"),
			lines: 3,
			value: t.questions?.join("\n") ?? "",
			onInput: ({ currentTarget: e }) => n({ questions: e.value.split("\n") })
		}),
		S("div", {
			class: "pair",
			children: [S(E, {
				...r("url"),
				hint: M("optional"),
				type: "url"
			}), S(E, {
				...r("language"),
				hint: M("language.hint")
			})]
		}),
		S(q, {
			list: e,
			units: t.units ?? [],
			onChange: (e) => n({ units: e })
		}),
		S(G, {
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
function ae({ list: e, reload: t }) {
	let n = y({
		files: [],
		units: K(e)
	}), r = y(null), i = y(""), { busy: a, error: s, run: c } = o(P), { files: l, prune: u, overwrite: d, units: f = [], base_url: p } = n.value, m = (e) => {
		[n.value, r.value, i.value] = [
			{
				...n.value,
				...e
			},
			null,
			""
		];
	}, h = async () => {
		r.value = await O("POST /v1/knowledge/import", {
			query: { dry_run: !0 },
			body: n.value,
			timeoutMs: N
		});
	}, g = async (e) => {
		let t = e.filter((e) => !/(^|\/)\./.test(Z(e)));
		m({ files: [] }), t.reduce((e, t) => e + (X.test(t.name) ? t.size : 0), 0) > re ? s.value = M("import.tooLarge") : (m({
			files: await Promise.all(t.map(ie)),
			folder: e[0]?.webkitRelativePath.split("/")[0] ?? ""
		}), await h());
	}, _ = async ({ version: e }) => {
		r.value = null;
		let a = await O("POST /v1/knowledge/import", {
			header: I(e),
			body: n.value,
			timeoutMs: N
		});
		m({ files: [] }), await t(), i.value = M("applied", {
			count: a.changes.length,
			version: a.version
		});
	}, v = r.value;
	return S("form", {
		"aria-busy": a.value,
		onSubmit: (e) => {
			e.preventDefault(), c(() => v ? _(v) : h());
		},
		children: [
			S(U, { title: M("import.title") }),
			S("p", {
				class: "soft",
				children: [
					M("import.formats"),
					" ",
					M("personal")
				]
			}),
			S("fieldset", {
				disabled: a.value,
				children: [
					S("div", {
						class: "row wraps",
						children: [
							S(Q, {
								label: M("import.files"),
								onChoose: (e) => void c(() => g(e))
							}),
							S(Q, {
								label: M("import.folder"),
								onChoose: (e) => void c(() => g(e)),
								isFolder: !0
							}),
							l.length > 0 && S("span", {
								class: "soft",
								children: M("import.chosen", { count: l.length })
							})
						]
					}),
					S(E, {
						label: M("import.base"),
						hint: M("import.base.hint"),
						type: "url",
						value: p ?? "",
						onInput: ({ currentTarget: e }) => m({ base_url: e.value })
					}),
					S(q, {
						list: e,
						units: f,
						onChange: (e) => m({ units: e })
					}),
					S(G, {
						label: M("import.overwrite"),
						checked: d === !0,
						onChange: (e) => m({ overwrite: e })
					}),
					S(G, {
						label: M(f.length > 0 && f.length < e.units.length ? "import.pruneUnits" : "import.prune"),
						checked: u === !0,
						onChange: (e) => m({ prune: e })
					})
				]
			}),
			S(W, { text: s.value }),
			v && S(Y, { result: v }),
			S("div", {
				class: "row",
				children: [l.length > 0 && v?.changes.length !== 0 && S(C, {
					primary: !0,
					type: "submit",
					children: v ? M("apply", { count: v.changes.length }) : M("import.check")
				}), S("span", {
					role: "status",
					children: a.value ? M("working") : i.value
				})]
			})
		]
	});
}
function Q({ label: e, isFolder: t, onChoose: n }) {
	let r = f(null);
	return S(i, { children: [S(C, {
		onClick: () => r.current?.click(),
		children: e
	}), S("input", {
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
function oe({ list: t, reload: n }) {
	let r = y(0), i = { before: r.value || t.version + 1 }, { data: a } = s(() => O("GET /v1/knowledge/versions", { query: i }), String(i.before)), c = y(null), { busy: l, error: u, run: d } = o(P), f = async (e) => {
		let t = await O("POST /v1/knowledge/restore", {
			query: { dry_run: !0 },
			body: { version: e },
			timeoutMs: N
		});
		c.value = {
			version: e,
			result: t
		};
	}, p = async (e, t) => {
		await O("POST /v1/knowledge/restore", {
			header: I(t),
			body: { version: e },
			timeoutMs: N
		}), [c.value, r.value] = [null, 0], await n();
	}, [m, h] = [c.value, a.value?.versions.at(-1)?.version ?? 0];
	return S("form", {
		"aria-busy": l.value,
		children: [
			S(U, { title: M("versions") }),
			S(W, { text: u.value }),
			t.version === 0 && S("p", {
				class: "soft",
				children: M("versions.none")
			}),
			S("ul", {
				class: "article-versions",
				children: a.value?.versions.map(({ version: n, at: r, author: i }) => S("li", { children: [
					S("div", {
						class: "row",
						children: [
							S("b", { children: M("version", { version: n }) }),
							S("span", {
								class: "grow soft",
								children: [
									e(r),
									" · ",
									T(i.replace(/^\w+:/, ""))
								]
							}),
							n === t.version ? S("span", {
								class: "chip",
								children: M("versions.active")
							}) : S(C, {
								small: !0,
								onClick: () => void d(() => f(n)),
								children: M("versions.compare")
							})
						]
					}),
					m?.version === n && S(Y, { result: m.result }),
					m?.version === n && m.result.changes.length > 0 && S("div", { children: S(C, {
						primary: !0,
						onClick: () => void d(() => p(n, m.result.version)),
						children: M("versions.restore", { version: n })
					}) })
				] }, n))
			}),
			S("div", {
				class: "row",
				children: [r.value > 0 && S(C, {
					onClick: () => r.value = 0,
					children: M("versions.newest")
				}), h > 1 && S(C, {
					onClick: () => r.value = h,
					children: M("versions.older")
				})]
			})
		]
	});
}
// src/admin/articles/Articles.tsx
var $ = 200, se = 5e3;
function ce({ tabs: e }) {
	let t = s(L, ""), { article: n = "", view: r } = w.value, [i, o] = [t.data.value, t.problem.value], c = y(null), u = () => t.load();
	return a(() => void j(), []), a(() => {
		let e = i?.search === "indexing" || i?.search === "failing" ? setTimeout(u, se) : void 0;
		return () => clearTimeout(e);
	}, [i]), S("main", {
		class: `library articles ${n || r ? "edits" : ""}`,
		children: [
			S("h1", {
				class: "unseen",
				children: M("title")
			}),
			S("div", {
				class: "entries",
				children: [
					e,
					i && S(le, {
						list: i,
						open: n
					}),
					o && S("p", {
						class: "empty",
						role: "alert",
						children: l(o)
					})
				]
			}),
			S("div", {
				class: "leaf",
				children: [
					i && r === "import" && S(ae, {
						list: i,
						reload: u
					}),
					i && r === "versions" && S(oe, {
						list: i,
						reload: u
					}),
					i && (n || r === "new") && S(ee, {
						id: n,
						list: i,
						reload: u,
						saved: c
					}, n),
					i && !n && !r && S("p", {
						class: "empty",
						children: M(i.articles.length ? "choose" : "intro")
					})
				]
			})
		]
	});
}
function le({ list: e, open: t }) {
	let r = y(""), a = n(r.value), o = e.articles.filter(({ id: e, title: t }) => n(`${t} ${e}`).includes(a)).sort((e, t) => Number(t.embedding_failed) - Number(e.embedding_failed) || e.title.localeCompare(t.title));
	return S(i, { children: [
		S("div", {
			class: "row",
			children: [S("input", {
				type: "search",
				class: "field",
				"aria-label": M("find"),
				placeholder: M("find"),
				onInput: ({ currentTarget: e }) => r.value = e.value
			}), S(C, {
				icon: d,
				onClick: () => F({ view: "new" }),
				children: M("new")
			})]
		}),
		S("div", {
			class: "row article-tools",
			children: [
				S("span", {
					class: "grow soft small-text",
					role: "status",
					children: [
						M("count", { count: o.length }),
						" · ",
						M(`search.${e.search}`, { error: e.search_error ?? "" })
					]
				}),
				S(C, {
					small: !0,
					onClick: () => F({ view: "import" }),
					children: M("import")
				}),
				S(C, {
					small: !0,
					onClick: () => F({ view: "versions" }),
					children: M("versions")
				})
			]
		}),
		S("ul", { children: [o.slice(0, $).map(({ id: e, title: n, language: r, internal: i, embedding_failed: a }) => S("li", { children: S("button", {
			type: "button",
			"aria-current": t === e || void 0,
			onClick: () => F({ article: e }),
			children: [S("span", {
				class: "row",
				children: [
					S("span", {
						class: "cut grow",
						dir: "auto",
						children: n
					}),
					r && S("span", {
						class: "soft small-text",
						children: _(r)
					}),
					i && S("span", {
						class: "small-text article-internal",
						children: M("field.internal")
					})
				]
			}), a && S("span", {
				class: "soft small-text",
				children: M("search.rejected")
			})]
		}) }, e)), o.length > $ && S("li", {
			class: "empty",
			children: M("narrow")
		})] })
	] });
}
export { ce as Articles };
