import { $ as e, $t as t, Bn as n, C as r, Cr as i, F as a, Ft as o, I as s, L as c, P as l, Vn as u, Xn as d, Zn as f, an as p, ar as m, en as h, et as g, f as _, gr as v, ir as y, jn as b, l as x, lr as S, p as C, pt as w, vn as T, wn as E, wr as D, yr as O } from "./shared.js";
import { C as ee, x as te } from "./talk.js";
// src/admin/articles/i18n.ts
var k = m({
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
}, { de: () => y(() => import("./articles-de.js"), [], import.meta.url) }), A = 3e5, j = (e) => e.field && e.detail ? u(e.detail) : c(e), M = (e) => _({
	article: "",
	view: "",
	...e
}, { step: !0 }), N = (e) => ({ "If-Match": String(e) }), P = () => T("GET /v1/knowledge/articles", { timeoutMs: A }), F = (e, t) => T("GET /v1/knowledge/articles/{article}", {
	path: { article: e },
	query: t ? { version: t } : {}
});
function ne(e, t) {
	let n = [...e.toLowerCase()].slice(0, 30).join("").match(/[\p{L}\p{N}]+/gu)?.join("-") ?? "article", r = n;
	for (let e = 2; t.includes(r); e += 1) r = `${n}-${e}`;
	return r;
}
// src/admin/articles/parts.tsx
var I = 500, L = [
	"title",
	"text",
	"language",
	"url",
	"units",
	"questions",
	"internal"
], R = [
	"removed",
	"changed",
	"added"
];
function z({ title: n, children: r }) {
	return t("div", {
		class: "row",
		children: [
			t("h2", {
				class: "grow cut",
				dir: "auto",
				children: n
			}),
			r,
			t(e, {
				bare: !0,
				icon: w,
				iconLabel: k("back"),
				onClick: () => M({})
			})
		]
	});
}
var B = ({ text: e }) => e ? t("p", {
	class: "refusal",
	role: "alert",
	children: e
}) : null;
function V({ label: e, checked: n, onChange: r }) {
	return t("label", {
		class: "row",
		children: [t("input", {
			type: "checkbox",
			checked: n,
			onChange: ({ currentTarget: e }) => r(e.checked)
		}), e]
	});
}
var H = ({ units: e, may_share: t }) => t && e.length > 1 ? [] : e;
function U({ list: e, units: r, onChange: i }) {
	let a = [...new Set([...e.units, ...r])];
	return a.length < 2 ? null : t("fieldset", { children: [t("legend", { children: [
		t("b", { children: k("field.units") }),
		" ",
		e.may_share && t("span", {
			class: "soft",
			children: k("units.hint")
		})
	] }), t("div", {
		class: "row wraps",
		children: a.map((e) => t(V, {
			label: n(e, p.value?.units.find((t) => t.unit === e)?.title),
			checked: r.includes(e),
			onChange: (t) => i(t ? [...r, e] : r.filter((t) => t !== e))
		}, e))
	})] });
}
function W({ title: e, rows: n, open: r }) {
	return n.length === 0 ? null : t("details", {
		class: "article-changes",
		open: r,
		children: [t("summary", { children: e }), t("ul", { children: [n.slice(0, I).map(([e, n], r) => t("li", { children: [
			t("bdi", { children: e }),
			" ",
			t("span", {
				class: "soft",
				children: n
			})
		] }, r)), n.length > I && t("li", {
			class: "soft",
			children: k("more", { count: n.length - I })
		})] })]
	});
}
function G({ result: { changes: e, skipped: n, kept_internal: r } }) {
	let i = (e) => L.filter((t) => e.includes(t)).map((e) => k(`field.${e}`));
	return t(D, { children: [
		t(W, {
			title: k("skipped", { count: n.length }),
			rows: n.map(({ source: e, cause: t }) => [e, u(t)]),
			open: n.some(({ error: e }) => e)
		}),
		t(W, {
			title: k("import.kept"),
			rows: r.map((e) => [e, ""]),
			open: !0
		}),
		t(W, {
			title: k("masked"),
			rows: e.filter(({ masked: e }) => e).map(({ title: e }) => [e, ""]),
			open: !0
		}),
		R.map((n) => {
			let r = e.filter(({ change: e }) => e === n), a = r.map(({ title: e, fields: t, internal: n }) => [e, [k(n ? "field.internal" : "public"), i(t).join(", ")].filter(Boolean).join(" · ")]);
			return t(W, {
				title: k(n, { count: r.length }),
				rows: a,
				open: r.length <= 20
			}, n);
		}),
		e.length === 0 && t("p", { children: k("same") })
	] });
}
// src/admin/articles/Editor.tsx
function K(e) {
	let { id: n, list: r, reload: i } = e, a = s(async () => n ? F(n) : null, n, r.version), [o, c] = [a.data.value, a.problem.value];
	return n && !o ? t(B, { text: c ? l(c, j) : "" }) : t(q, {
		...e,
		stored: o,
		reload: () => i().then(() => a.load())
	});
}
function q({ id: n, list: r, reload: o, saved: s, stored: c }) {
	let l = v(() => new b("sessionStorage", `holdfast.articles.${E.peek()?.agent}.`), []), u = S(l.get(n) ?? null), { content: d, from: f } = u.value ?? {
		content: c ?? {
			title: "",
			text: "",
			units: H(r)
		},
		from: c
	}, { busy: p, error: m, run: h } = a(j), g = S(!1), _ = r.articles.find((e) => e.id === n)?.editable === !1, y = (e) => {
		[u.value, s.value] = [e, null], l.set(n, e);
	}, C = (e) => y({
		from: f,
		content: {
			...d,
			...e
		}
	});
	i(() => {
		let e = x();
		e && !_ && C({ questions: [...new Set([...d.questions ?? [], e])] });
	}, []);
	let w = async (e) => {
		let { version: t, articles: r } = await P(), i = r.map((e) => e.id), a = i.includes(n) ? await F(n, t) : null;
		if (JSON.stringify(a) !== JSON.stringify(f)) return y({
			content: d,
			from: a
		}), m.value = k("conflict"), o();
		let c = n || ne(d.title, i), l = {
			path: { article: c },
			header: N(t),
			timeoutMs: A
		}, { changes: u } = e ? await T("PUT /v1/knowledge/articles/{article}", {
			...l,
			body: e
		}) : await T("DELETE /v1/knowledge/articles/{article}", l);
		await o(), y(null), s.value = {
			id: c,
			isMasked: u.some(({ masked: e }) => e)
		}, e && n || M(e ? { article: c } : {});
	};
	return t("form", {
		class: "article-form",
		"aria-busy": p.value,
		onSubmit: (e) => {
			e.preventDefault(), h(() => w(d));
		},
		children: [
			t(z, {
				title: c?.title ?? k("new"),
				children: n && t("span", {
					class: "soft small-text cut",
					children: k("id", { id: n })
				})
			}),
			t("fieldset", {
				disabled: _ || p.value,
				children: t(J, {
					list: r,
					content: d,
					onChange: C
				})
			}),
			t("p", {
				class: "soft",
				children: k(_ ? "foreign" : "personal")
			}),
			t(B, { text: m.value }),
			t("div", {
				class: "row wraps",
				hidden: _,
				children: [
					t(e, {
						primary: !0,
						type: "submit",
						children: k("save")
					}),
					u.value && t(e, {
						bare: !0,
						onClick: () => y(null),
						children: k("discard")
					}),
					t("span", {
						class: "grow soft",
						role: "status",
						children: s.value?.id === n && `${k("saved")} ${s.value.isMasked ? k("masked") : ""}`
					}),
					n && t(e, {
						bare: !g.value,
						onClick: () => {
							g.value && h(() => w(null)), g.value = !g.value;
						},
						children: k(g.value ? "delete.sure" : "delete")
					})
				]
			})
		]
	});
}
function J({ list: e, content: n, onChange: r }) {
	let i = (e) => ({
		label: k(`field.${e}`),
		value: n[e] ?? "",
		onInput: ({ currentTarget: t }) => r({ [e]: t.value })
	});
	return t(D, { children: [
		t(g, {
			...i("title"),
			required: !0,
			maxLength: 300
		}),
		t("div", {
			class: "pair",
			children: [t(g, {
				...i("text"),
				hint: "Markdown",
				required: !0,
				lines: 10
			}), t("section", {
				class: "labelled article-preview",
				"aria-label": k("preview"),
				children: [t("span", {
					class: "label",
					children: k("preview")
				}), t(te, {
					text: n.text,
					markdown: !0
				})]
			})]
		}),
		t(g, {
			label: k("field.questions"),
			hint: k("questions.hint"),
			lines: 3,
			value: n.questions?.join("\n") ?? "",
			onInput: ({ currentTarget: e }) => r({ questions: e.value.split("\n") })
		}),
		t("div", {
			class: "pair",
			children: [t(g, {
				...i("url"),
				hint: k("optional"),
				type: "url"
			}), t(g, {
				...i("language"),
				hint: k("language.hint")
			})]
		}),
		t(U, {
			list: e,
			units: n.units ?? [],
			onChange: (e) => r({ units: e })
		}),
		t(V, {
			label: k("internal.long"),
			checked: n.internal === !0,
			onChange: (e) => r({ internal: e })
		})
	] });
}
// src/admin/articles/Import.tsx
var Y = 24 << 20, X = /\.(md|markdown|mdx|txt|x?html?|[ct]sv|xlsx?|ods|(nd)?jsonl?)$/i, Z = (e) => e.webkitRelativePath.replace(/^[^/]*\//, "") || e.name;
function re(e) {
	return new Promise((t, n) => {
		let r = new FileReader();
		r.onload = () => t({
			name: Z(e),
			content: String(r.result).split("base64,")[1] ?? ""
		}), r.onerror = () => n(k("import.unreadable", { name: Z(e) })), r.readAsDataURL(X.test(e.name) ? e : new Blob());
	});
}
function ie({ list: n, reload: r }) {
	let i = S({
		files: [],
		units: H(n)
	}), o = S(null), s = S(""), { busy: c, error: l, run: u } = a(j), { files: d, prune: f, overwrite: p, units: m = [], base_url: h } = i.value, _ = (e) => {
		[i.value, o.value, s.value] = [
			{
				...i.value,
				...e
			},
			null,
			""
		];
	}, v = async () => {
		o.value = await T("POST /v1/knowledge/import", {
			query: { dry_run: !0 },
			body: i.value,
			timeoutMs: A
		});
	}, y = async (e) => {
		let t = e.filter((e) => !/(^|\/)\./.test(Z(e)));
		_({ files: [] }), t.reduce((e, t) => e + (X.test(t.name) ? t.size : 0), 0) > Y ? l.value = k("import.tooLarge") : (_({
			files: await Promise.all(t.map(re)),
			folder: e[0]?.webkitRelativePath.split("/")[0] ?? ""
		}), await v());
	}, b = async ({ version: e }) => {
		o.value = null;
		let t = await T("POST /v1/knowledge/import", {
			header: N(e),
			body: i.value,
			timeoutMs: A
		});
		_({ files: [] }), await r(), s.value = k("applied", {
			count: t.changes.length,
			version: t.version
		});
	}, x = o.value;
	return t("form", {
		"aria-busy": c.value,
		onSubmit: (e) => {
			e.preventDefault(), u(() => x ? b(x) : v());
		},
		children: [
			t(z, { title: k("import.title") }),
			t("p", {
				class: "soft",
				children: [
					k("import.formats"),
					" ",
					k("personal")
				]
			}),
			t("fieldset", {
				disabled: c.value,
				children: [
					t("div", {
						class: "row wraps",
						children: [
							t(Q, {
								label: k("import.files"),
								onChoose: (e) => void u(() => y(e))
							}),
							t(Q, {
								label: k("import.folder"),
								onChoose: (e) => void u(() => y(e)),
								isFolder: !0
							}),
							d.length > 0 && t("span", {
								class: "soft",
								children: k("import.chosen", { count: d.length })
							})
						]
					}),
					t(g, {
						label: k("import.base"),
						hint: k("import.base.hint"),
						type: "url",
						value: h ?? "",
						onInput: ({ currentTarget: e }) => _({ base_url: e.value })
					}),
					t(U, {
						list: n,
						units: m,
						onChange: (e) => _({ units: e })
					}),
					t(V, {
						label: k("import.overwrite"),
						checked: p === !0,
						onChange: (e) => _({ overwrite: e })
					}),
					t(V, {
						label: k(m.length > 0 && m.length < n.units.length ? "import.pruneUnits" : "import.prune"),
						checked: f === !0,
						onChange: (e) => _({ prune: e })
					})
				]
			}),
			t(B, { text: l.value }),
			x && t(G, { result: x }),
			t("div", {
				class: "row",
				children: [d.length > 0 && x?.changes.length !== 0 && t(e, {
					primary: !0,
					type: "submit",
					children: x ? k("apply", { count: x.changes.length }) : k("import.check")
				}), t("span", {
					role: "status",
					children: c.value ? k("working") : s.value
				})]
			})
		]
	});
}
function Q({ label: n, isFolder: r, onChoose: i }) {
	let a = O(null);
	return t(D, { children: [t(e, {
		onClick: () => a.current?.click(),
		children: n
	}), t("input", {
		ref: a,
		type: "file",
		hidden: !0,
		multiple: !0,
		...r && { webkitdirectory: !0 },
		onChange: ({ currentTarget: e }) => {
			i([...e.files ?? []]), e.value = "";
		}
	})] });
}
// src/admin/articles/Versions.tsx
function ae({ list: n, reload: r }) {
	let i = S(0), o = { before: i.value || n.version + 1 }, { data: c } = s(() => T("GET /v1/knowledge/versions", { query: o }), String(o.before)), l = S(null), { busy: u, error: f, run: p } = a(j), m = async (e) => {
		let t = await T("POST /v1/knowledge/restore", {
			query: { dry_run: !0 },
			body: { version: e },
			timeoutMs: A
		});
		l.value = {
			version: e,
			result: t
		};
	}, g = async (e, t) => {
		await T("POST /v1/knowledge/restore", {
			header: N(t),
			body: { version: e },
			timeoutMs: A
		}), [l.value, i.value] = [null, 0], await r();
	}, [_, v] = [l.value, c.value?.versions.at(-1)?.version ?? 0];
	return t("form", {
		"aria-busy": u.value,
		children: [
			t(z, { title: k("versions") }),
			t(B, { text: f.value }),
			n.version === 0 && t("p", {
				class: "soft",
				children: k("versions.none")
			}),
			t("ul", {
				class: "article-versions",
				children: c.value?.versions.map(({ version: r, at: i, author: a }) => t("li", { children: [
					t("div", {
						class: "row",
						children: [
							t("b", { children: k("version", { version: r }) }),
							t("span", {
								class: "grow soft",
								children: [
									d(i),
									" · ",
									h(a.replace(/^\w+:/, ""))
								]
							}),
							r === n.version ? t("span", {
								class: "chip",
								children: k("versions.active")
							}) : t(e, {
								small: !0,
								onClick: () => void p(() => m(r)),
								children: k("versions.compare")
							})
						]
					}),
					_?.version === r && t(G, { result: _.result }),
					_?.version === r && _.result.changes.length > 0 && t("div", { children: t(e, {
						primary: !0,
						onClick: () => void p(() => g(r, _.result.version)),
						children: k("versions.restore", { version: r })
					}) })
				] }, r))
			}),
			t("div", {
				class: "row",
				children: [i.value > 0 && t(e, {
					onClick: () => i.value = 0,
					children: k("versions.newest")
				}), v > 1 && t(e, {
					onClick: () => i.value = v,
					children: k("versions.older")
				})]
			})
		]
	});
}
// src/admin/articles/Articles.tsx
var $ = 200, oe = 5e3;
function se({ tabs: e }) {
	let n = s(P, ""), { article: r = "", view: a } = C.value, [o, c] = [n.data.value, n.problem.value], u = S(null), d = () => n.load();
	return i(() => void ee(), []), i(() => {
		let e = o?.search === "indexing" || o?.search === "failing" ? setTimeout(d, oe) : void 0;
		return () => clearTimeout(e);
	}, [o]), t("main", {
		class: `library articles ${r || a ? "edits" : ""}`,
		children: [
			t("h1", {
				class: "unseen",
				children: k("title")
			}),
			t("div", {
				class: "entries",
				children: [
					e,
					o && t(ce, {
						list: o,
						open: r
					}),
					c && t("p", {
						class: "empty",
						role: "alert",
						children: l(c)
					})
				]
			}),
			t("div", {
				class: "leaf",
				children: [
					o && a === "import" && t(ie, {
						list: o,
						reload: d
					}),
					o && a === "versions" && t(ae, {
						list: o,
						reload: d
					}),
					o && (r || a === "new") && t(K, {
						id: r,
						list: o,
						reload: d,
						saved: u
					}, r),
					o && !r && !a && t("p", {
						class: "empty",
						children: k(o.articles.length ? "choose" : "intro")
					})
				]
			})
		]
	});
}
function ce({ list: n, open: i }) {
	let a = S(""), s = r(a.value), c = n.articles.filter(({ id: e, title: t }) => r(`${t} ${e}`).includes(s)).sort((e, t) => Number(t.embedding_failed) - Number(e.embedding_failed) || e.title.localeCompare(t.title));
	return t(D, { children: [
		t("div", {
			class: "row",
			children: [t("input", {
				type: "search",
				class: "field",
				"aria-label": k("find"),
				placeholder: k("find"),
				onInput: ({ currentTarget: e }) => a.value = e.value
			}), t(e, {
				icon: o,
				onClick: () => M({ view: "new" }),
				children: k("new")
			})]
		}),
		t("div", {
			class: "row article-tools",
			children: [
				t("span", {
					class: "grow soft small-text",
					role: "status",
					children: [
						k("count", { count: c.length }),
						" · ",
						k(`search.${n.search}`, { error: n.search_error ?? "" })
					]
				}),
				t(e, {
					small: !0,
					onClick: () => M({ view: "import" }),
					children: k("import")
				}),
				t(e, {
					small: !0,
					onClick: () => M({ view: "versions" }),
					children: k("versions")
				})
			]
		}),
		t("ul", { children: [c.slice(0, $).map(({ id: e, title: n, language: r, internal: a, embedding_failed: o }) => t("li", { children: t("button", {
			type: "button",
			"aria-current": i === e || void 0,
			onClick: () => M({ article: e }),
			children: [t("span", {
				class: "row",
				children: [
					t("span", {
						class: "cut grow",
						dir: "auto",
						children: n
					}),
					r && t("span", {
						class: "soft small-text",
						children: f(r)
					}),
					a && t("span", {
						class: "small-text article-internal",
						children: k("field.internal")
					})
				]
			}), o && t("span", {
				class: "soft small-text",
				children: k("search.rejected")
			})]
		}) }, e)), c.length > $ && t("li", {
			class: "empty",
			children: k("narrow")
		})] })
	] });
}
export { se as Articles };
