import { An as e, F as t, Jn as n, Jt as r, Ln as i, Nn as a, On as o, P as s, Rn as c, Un as l, Z as u, Zt as d, an as f, b as p, in as m, jn as h, jt as g, kn as _, ln as v, nn as y, qn as b, rn as x, zn as S } from "./shared.js";
import { n as C, r as w, t as T } from "./Sheet.js";
import { t as E } from "./saveFile.js";
// src/admin/parts/csv.ts
function D(e, t) {
	let n = new Intl.NumberFormat(h.peek()).format(.5).includes(",") ? ";" : ",", r = (e) => {
		let t = e.replace(/^[=+@-]/, "'$&");
		return /[",;\r\n]/.test(t) ? `"${t.replaceAll("\"", "\"\"")}"` : t;
	};
	E(`﻿${t.map((e) => `${e.map(r).join(n)}\r
`).join("")}`, e);
}
var O = (e) => D("passwords.csv", [["name", "password"], ...e.map(({ name: e, password: t }) => [e, t])]), k = {
	kind: "What to import",
	"kind.agents": "Agents",
	"kind.contacts": "Contacts",
	"kind.responses": "Standard responses",
	intro: "An import adds and updates entries. It deletes none, and an empty cell changes nothing. You see a preview first.",
	file: "CSV file",
	"file.hint": "up to 10 MB and 50,000 rows",
	"file.tooLarge": "The file is larger than 10 MB. Split it into several files.",
	"file.unreadable": "The file cannot be read. Choose it again.",
	template: "Download a template",
	reading: "Reading the file…",
	format: "Format",
	"format.found": "The header is in row {row}. Separator: {separator}",
	"format.tab": "tab",
	encoding: "Encoding",
	"encoding.guessed": "This file does not say how it is encoded. If these values look wrong, select another encoding.",
	"encoding.samples": "Sample values:",
	unit: "Unit of new entries without one",
	passwords: "Passwords",
	"passwords.temporary": "Temporary passwords for new agents",
	"passwords.single_sign_on": "None; new agents use single sign-on",
	"passwords.reset": "Also replace unused temporary passwords",
	columns: "Columns",
	"columns.ignored": {
		one: "{count} column is ignored.",
		other: "{count} columns are ignored."
	},
	column: "Column",
	"column.header": "Header",
	"column.sample": "First value",
	"column.field": "Import as",
	"column.fieldOf": "Import column {letter} as",
	"column.ignore": "Ignore",
	preview: "Preview",
	"preview.empty": "No rows to show.",
	show: "Show",
	"show.all": "All rows",
	row: "Row",
	status: "Status",
	"status.new": "New",
	"status.changed": "Changed",
	"status.unchanged": "Unchanged",
	"status.invalid": "Invalid",
	counts: "{new} new, {changed} changed, {unchanged} unchanged, {invalid} invalid",
	changes: "Changes: {fields}",
	"problem.column": "Column {letter} ({field}):",
	"problem.letter": "Column {letter}:",
	"pages.position": "{from}–{to} of {count}",
	"pages.previous": "Previous",
	"pages.next": "Next",
	skip: {
		one: "Skip the invalid row",
		other: "Skip the {count} invalid rows"
	},
	"skip.needed": "Correct the invalid rows and choose the file again, or skip them.",
	apply: {
		one: "Import {count} row",
		other: "Import {count} rows"
	},
	progress: "Importing… {done} of {count} rows",
	"progress.retrying": "The server is not responding. Retrying; keep this page open.",
	outdated: "Somebody has made a change since the preview. Check the new preview, and import again.",
	done: {
		one: "{count} row was imported.",
		other: "{count} rows were imported."
	},
	"done.version": "They are in version {version}.",
	"done.rejected": "Rows that were not imported",
	"done.passwords": {
		one: "{count} agent has a temporary password. Download it now; it is not shown again.",
		other: "{count} agents have temporary passwords. Download them now; they are not shown again."
	},
	"done.download": "Download the passwords",
	again: "Import another file",
	"field.name": "Name",
	"field.nick": "Display name",
	"field.units": "Units",
	"field.unit": "Unit",
	"field.roles": "Roles",
	"field.queues": "Queues",
	"field.capacity": "Capacity",
	"field.skills": "Skills",
	"field.resume_allowance": "Resume allowance",
	"field.password": "Password",
	"field.role.": "Role: {name}",
	"field.queue.": "Queue: {name}",
	"field.skill.": "Skill: {name}",
	"field.customer": "Customer number",
	"field.email": "Email",
	"field.phone": "Phone",
	"field.mobile": "Mobile",
	"field.first_name": "First name",
	"field.last_name": "Last name",
	"field.attribute.": "Attribute: {name}",
	"field.shortcut": "Shortcut",
	"field.category": "Category",
	"field.text": "Text",
	"field.text.": "Text ({name})",
	"cause.required": "{message}",
	"cause.scientific_notation": "{message}",
	"cause.decimal_number": "{message}",
	"cause.formula_error": "{message}",
	"cause.wrong_encoding": "{message}",
	"cause.lost_characters": "{message}",
	"cause.not_a_number": "{message}",
	"cause.not_a_boolean": "{message}",
	"cause.not_a_skill": "{message}",
	"cause.line_break": "{message}",
	"cause.extra_cells": "{message}",
	"cause.stray_quote": "{message}",
	"cause.not_data": "{message}",
	"cause.duplicate": "{message}",
	"cause.several_contacts": "{message}",
	"cause.unknown_name": "{message}",
	"cause.invalid": "{message}"
}, A = _(k, { de: () => o(() => import("./import-de.js"), [], import.meta.url) }), j = (e) => e in k;
function M(e) {
	let t = e.indexOf(".") + 1, n = `field.${t ? e.slice(0, t) : e}`;
	return j(n) ? A(n, { name: e.slice(t) }) : e;
}
// src/admin/import/Format.tsx
var N = [
	["utf-8", "UTF-8"],
	["windows-1252", "Windows-1252 (ä, é, ñ)"],
	["macintosh", "Macintosh (ä, é, ñ)"],
	["ibm850", "MS-DOS 850 (ä, é, ñ)"],
	["windows-1250", "Windows-1250 (č, ł, ő)"],
	["windows-1257", "Windows-1257 (ā, ė, ų)"],
	["windows-1254", "Windows-1254 (ğ, ı, ş)"],
	["windows-1251", "Windows-1251 (Кириллица)"],
	["windows-1253", "Windows-1253 (Ελληνικά)"],
	["windows-1255", "Windows-1255 (עברית)"],
	["windows-1256", "Windows-1256 (العربية)"],
	["windows-1258", "Windows-1258 (Tiếng Việt)"],
	["windows-874", "Windows-874 (ไทย)"],
	["shift_jis", "Shift JIS (日本語)"],
	["gbk", "GBK (简体中文)"],
	["big5", "Big5 (繁體中文)"],
	["euc-kr", "EUC-KR (한국어)"],
	["utf-16le", "UTF-16 LE"],
	["utf-16be", "UTF-16 BE"]
], P = [
	"temporary",
	"single_sign_on",
	"reset"
];
function F({ job: n, preview: r }) {
	let i = n.choices.value, a = P.filter((e) => e !== "single_sign_on" || r.single_sign_on), o = r.separator === "	" ? A("format.tab") : `"${r.separator}"`;
	return g("section", {
		"aria-labelledby": "import-format",
		children: [
			g("h2", {
				id: "import-format",
				children: A("format")
			}),
			g("p", {
				class: "soft",
				children: A("format.found", {
					row: r.header_row,
					separator: o
				})
			}),
			g("div", {
				class: "admin-toolbar",
				children: [
					g(t, {
						label: A("encoding"),
						choices: N.map(([e, t]) => ({
							value: e,
							label: t
						})),
						value: n.isReading.value ? i.encoding ?? r.encoding : r.encoding,
						onChange: (e) => n.choose({ encoding: e.currentTarget.value })
					}),
					n.kind !== "responses" && r.units.length > 1 && g(t, {
						label: A("unit"),
						choices: r.units.map((e) => ({
							value: e,
							label: e
						})),
						value: i.unit ?? r.unit,
						onChange: (e) => n.choose({ unit: e.currentTarget.value })
					}),
					n.kind === "agents" && g(t, {
						label: A("passwords"),
						choices: a.map((e) => ({
							value: e,
							label: A(`passwords.${e}`)
						})),
						value: i.passwords,
						onChange: (e) => n.choose({ passwords: e.currentTarget.value })
					})
				]
			}),
			r.samples.length > 0 && g(C, {
				kind: r.encoding_guessed ? "warning" : "info",
				children: [r.encoding_guessed && g("p", { children: A("encoding.guessed") }), g("p", { children: [
					A("encoding.samples"),
					" ",
					g("b", { children: r.samples.map(e).join(" · ") })
				] })]
			})
		]
	});
}
function I({ header: e, field: t }, n) {
	let r = [...e.replace(/^attribute?[.:]/i, "")].slice(0, 64).join("").trim(), i = (e) => {
		if (e === "attribute.") return r;
		let t = r.toLowerCase();
		return (e === "text." ? /^[a-z]{2,3}(-[a-z0-9]+)*$/ : /^[a-z0-9-]+$/).test(t) ? t : "";
	}, a = n.map((e) => e.endsWith(".") ? i(e) && e + i(e) : e);
	return [...new Set([...a, t ?? ""])].filter(Boolean);
}
function L({ job: t, preview: n }) {
	let { columns: r } = t.choices.value, i = n.columns.filter(({ field: e }) => !e).length;
	return g("section", {
		"aria-labelledby": "import-columns",
		children: [
			g("h2", {
				id: "import-columns",
				children: A("columns")
			}),
			i > 0 && g(C, {
				kind: "warning",
				children: A("columns.ignored", { count: i })
			}),
			g("table", {
				class: "admin-table import-columns",
				children: [g("thead", { children: g("tr", { children: [
					g("th", {
						scope: "col",
						children: A("column")
					}),
					g("th", {
						scope: "col",
						children: A("column.header")
					}),
					g("th", {
						scope: "col",
						children: A("column.sample")
					}),
					g("th", {
						scope: "col",
						children: A("column.field")
					})
				] }) }), g("tbody", { children: n.columns.map((i) => g("tr", { children: [
					g("th", {
						scope: "row",
						children: i.letter
					}),
					g("td", { children: e(i.header) }),
					g("td", {
						class: "soft",
						children: e(i.sample)
					}),
					g("td", { children: g("select", {
						class: "field",
						"aria-label": A("column.fieldOf", { letter: i.letter }),
						value: r[i.letter] ?? i.field ?? "",
						onChange: (e) => t.choose({ columns: {
							...r,
							[i.letter]: e.currentTarget.value
						} }),
						children: [g("option", {
							value: "",
							children: A("column.ignore")
						}), I(i, n.fields).map((e) => g("option", {
							value: e,
							children: M(e)
						}, e))]
					}) })
				] }, i.letter)) })]
			})
		]
	});
}
// src/admin/import/job.ts
var R = [
	"agents",
	"contacts",
	"responses"
], z = 10 << 20, B = 500, V = 3e5, H = class {
	constructor(e) {
		f(this, "kind", void 0), f(this, "choices", S({
			passwords: "temporary",
			columns: {}
		})), f(this, "preview", S(null)), f(this, "isReading", S(!1)), f(this, "skipsInvalid", S(!1)), f(this, "error", S("")), f(this, "progress", S(null)), f(this, "isRetrying", S(!1)), f(this, "result", S(null)), f(this, "hasSavedPasswords", S(!1)), f(this, "rows", i(() => this.preview.value?.rows.filter(({ status: e }) => e === "new" || e === "changed") ?? [])), f(this, "isBlocked", i(() => (this.preview.value?.counts.invalid ?? 0) > 0 && !this.skipsInvalid.value)), f(this, "isUnfinished", i(() => this.progress.value !== null || !!this.result.value?.passwords.length && !this.hasSavedPasswords.value)), f(this, "file", null), f(this, "generation", 0), f(this, "key", v()), this.kind = e;
	}
	async open(e) {
		this.generation += 1, this.preview.value = null, this.isReading.value = !1, this.choices.value = {
			passwords: this.choices.peek().passwords,
			columns: {}
		};
		let t = e.size > z, n = t ? null : await e.arrayBuffer().catch(() => null);
		if (this.file = n && new Blob([n], { type: "text/csv" }), this.file) return this.read();
		this.error.value = A(t ? "file.tooLarge" : "file.unreadable");
	}
	choose(e) {
		return this.choices.value = {
			...this.choices.peek(),
			...e
		}, this.read();
	}
	async read() {
		this.generation += 1;
		let { generation: e, kind: t, file: n } = this;
		if (!n) return;
		let { columns: r, ...i } = this.choices.peek(), a = Object.entries(r).map(([e, t]) => [`column.${e}`, t || " "]), o = {
			...i,
			...Object.fromEntries(a)
		};
		this.isReading.value = !0, this.error.value = "";
		let s = {
			token: d.peek()?.token ?? "",
			path: { kind: t },
			query: o,
			file: n,
			timeoutMs: V
		}, c = await x("POST /v1/admin/import/{kind}/preview", s).catch((t) => (e === this.generation && (this.error.value = U(t)), null));
		e === this.generation && (this.preview.value = c, this.isReading.value = !1, this.skipsInvalid.value = !1, this.key = v());
	}
	async apply() {
		let e = this.preview.peek();
		if (e && this.progress.peek() === null) {
			this.error.value = "";
			try {
				this.result.value = await this.send(e.version);
			} catch (e) {
				let t = e instanceof y && e.code === "version_conflict";
				t && await this.read(), this.error.value = t ? A("outdated") : U(e);
			} finally {
				this.progress.value = null, this.isRetrying.value = !1;
			}
		}
	}
	async send(e) {
		let t = this.rows.peek().map(({ row: e, values: t }) => ({
			row: e,
			values: t
		})), n = this.kind === "contacts" ? B : t.length, i = {
			imported: 0,
			rejected: [],
			passwords: []
		};
		for (let a = 0; a < t.length; a += n) {
			this.progress.value = a;
			let o = {
				path: { kind: this.kind },
				header: {
					"If-Match": String(e),
					"Idempotency-Key": `${this.key}-${a}`
				},
				body: {
					rows: t.slice(a, a + n),
					passwords: this.choices.peek().passwords
				},
				timeoutMs: V
			}, s = await m(() => r("POST /v1/admin/import/{kind}/apply", o), () => this.isRetrying.value = !0);
			this.isRetrying.value = !1, i = {
				...s,
				imported: i.imported + s.imported,
				rejected: [...i.rejected, ...s.rejected]
			};
		}
		return i;
	}
}, U = (e) => e instanceof y && !e.retryable && e.status !== 401 ? e.message : p(e), W = 50;
function G({ column: e, field: t, cause: n, value: r, message: i }) {
	let a = t ? M(t) : "";
	return `${e ? A(a ? "problem.column" : "problem.letter", {
		letter: e,
		field: a
	}) : a && `${a}:`} ${A(`cause.${n}`, {
		value: r,
		message: i
	})}`.trim();
}
function K({ rows: e, order: t, label: r }) {
	let i = a(0), o = Math.min(i.value, Math.max(0, Math.ceil(e.length / W) - 1)) * W, c = e.slice(o, o + W), l = [...new Set([...t, ...c.flatMap(({ values: e }) => Object.keys(e))])], u = (e) => i.value = Math.max(0, o / W + e);
	return e.length === 0 ? g("p", {
		class: "soft",
		children: A("preview.empty")
	}) : g(n, { children: [g("section", {
		class: "import-rows",
		tabIndex: 0,
		"aria-label": r,
		children: g("table", {
			class: "admin-table",
			children: [g("thead", { children: g("tr", { children: [
				g("th", {
					scope: "col",
					children: A("row")
				}),
				g("th", {
					scope: "col",
					children: A("status")
				}),
				l.map((e) => g("th", {
					scope: "col",
					children: M(e)
				}, e))
			] }) }), g("tbody", { children: c.map(({ row: e, status: t, values: n, changed: r, problems: i }) => g("tr", {
				class: t,
				children: [
					g("th", {
						scope: "row",
						children: e
					}),
					g("td", {
						class: "import-status",
						children: [
							g("b", { children: A(`status.${t}`) }),
							t === "changed" && g("p", {
								class: "soft",
								children: A("changes", { fields: r.map(M).join(", ") })
							}),
							i.map((e) => g("p", { children: G(e) }, G(e)))
						]
					}),
					l.map((e) => g("td", { children: g("bdi", { children: n[e] }) }, e))
				]
			}, e)) })]
		})
	}), e.length > W && g("div", {
		class: "import-pages",
		children: [
			g(s, {
				small: !0,
				"aria-disabled": o === 0,
				onClick: () => u(-1),
				children: A("pages.previous")
			}),
			g("span", {
				role: "status",
				children: A("pages.position", {
					from: o + 1,
					to: o + c.length,
					count: e.length
				})
			}),
			g(s, {
				small: !0,
				"aria-disabled": o + W >= e.length,
				onClick: () => u(1),
				children: A("pages.next")
			})
		]
	})] });
}
// src/admin/import/templates.ts
var q = {
	agents: {
		name: "ann.lee",
		nick: "Ann",
		units: "",
		roles: "agent",
		queues: "",
		capacity: "3",
		skills: ""
	},
	contacts: {
		customer: "C-1001",
		email: "ann.lee@example.com",
		phone: "+44 20 7946 0018",
		first_name: "Ann",
		last_name: "Lee"
	},
	responses: {
		name: "greeting",
		shortcut: "hi",
		category: "general",
		"text.en": "Hello!",
		"text.de": "Guten Tag!"
	}
}, J = [
	"new",
	"changed",
	"unchanged",
	"invalid"
], Y = S(new H("agents")), X = d.peek()?.agent;
c(() => {
	let e = d.value?.agent ?? X;
	e !== X && (Y.value = new H("agents")), X = e;
}), addEventListener("beforeunload", (e) => Y.peek().isUnfinished.peek() && e.preventDefault());
function Z() {
	let e = Y.value, [t, r] = [e.preview.value, e.result.value];
	return g(T, {
		title: w("page.import"),
		class: "import",
		children: r ? g(te, {
			job: e,
			result: r
		}) : g(n, { children: [
			g("fieldset", {
				disabled: e.progress.value !== null,
				children: [
					g(Q, { job: e }),
					t && g(F, {
						job: e,
						preview: t
					}),
					t && g(L, {
						job: e,
						preview: t
					})
				]
			}),
			t && g($, {
				job: e,
				preview: t
			}),
			e.error.value && g(C, {
				kind: "error",
				children: e.error.value
			}),
			t && t.errors.length === 0 && g(ee, {
				job: e,
				invalid: t.counts.invalid
			})
		] })
	});
}
function Q({ job: e }) {
	let n = q[e.kind], r = e.preview.value?.counts;
	return g("section", { children: [
		g("p", { children: A("intro") }),
		g("div", {
			class: "admin-toolbar",
			children: [
				g(t, {
					label: A("kind"),
					choices: R.map((e) => ({
						value: e,
						label: A(`kind.${e}`)
					})),
					value: e.kind,
					onChange: (e) => Y.value = new H(e.currentTarget.value)
				}),
				g(t, {
					type: "file",
					label: A("file"),
					hint: A("file.hint"),
					onClick: (e) => e.currentTarget.value = "",
					onChange: ({ currentTarget: { files: t } }) => t?.[0] && e.open(t[0])
				}, e.kind),
				g(s, {
					icon: u,
					onClick: () => D(`${e.kind}.csv`, [Object.keys(n).map(M), Object.values(n)]),
					children: A("template")
				})
			]
		}),
		g("p", {
			role: "status",
			class: "import-counts",
			children: e.isReading.value ? A("reading") : r && A("counts", r)
		})
	] });
}
function $({ job: e, preview: n }) {
	let r = a(null), i = r.value ?? (n.counts.invalid > 0 ? "invalid" : "");
	return g("section", {
		"aria-labelledby": "import-preview",
		"aria-busy": e.isReading.value,
		children: [
			g("h2", {
				id: "import-preview",
				children: A("preview")
			}),
			n.errors.map((e) => g(C, {
				kind: "error",
				children: e
			}, e)),
			n.warnings.map((e) => g(C, {
				kind: "warning",
				children: e
			}, e)),
			g("div", {
				class: "admin-toolbar",
				children: g(t, {
					label: A("show"),
					emptyLabel: `${A("show.all")} (${n.rows.length})`,
					choices: J.map((e) => ({
						value: e,
						label: `${A(`status.${e}`)} (${n.counts[e]})`
					})),
					value: i,
					onChange: (e) => r.value = e.currentTarget.value
				})
			}),
			g(K, {
				label: A(`kind.${e.kind}`),
				rows: i ? n.rows.filter(({ status: e }) => e === i) : n.rows,
				order: n.columns.flatMap(({ field: e }) => e ?? [])
			}, i)
		]
	});
}
function ee({ job: e, invalid: t }) {
	let [n, r] = [e.progress.value, e.rows.value.length];
	return n === null ? g("section", { children: [t > 0 && g("label", {
		class: "import-skip",
		children: [g("input", {
			type: "checkbox",
			checked: e.skipsInvalid.value,
			onChange: (t) => e.skipsInvalid.value = t.currentTarget.checked
		}), A("skip", { count: t })]
	}), g("div", {
		class: "import-pages",
		children: [g(s, {
			primary: !0,
			disabled: r === 0 || e.isBlocked.value || e.isReading.value,
			onClick: () => e.apply(),
			children: A("apply", { count: r })
		}), e.isBlocked.value && g("span", {
			class: "soft",
			children: A("skip.needed")
		})]
	})] }) : g("section", { children: [g("progress", {
		"aria-labelledby": "import-progress",
		max: r,
		...e.kind === "contacts" ? { value: n } : {}
	}), g("p", {
		id: "import-progress",
		role: "status",
		children: e.isRetrying.value ? A("progress.retrying") : A("progress", {
			done: n,
			count: r
		})
	})] });
}
function te({ job: e, result: t }) {
	let { imported: n, version: r, passwords: i, rejected: a } = t, o = l(null);
	return b(() => o.current?.focus(), []), g("section", { children: [
		g("h2", {
			ref: o,
			tabIndex: -1,
			children: A("done", { count: n })
		}),
		r !== void 0 && g("p", { children: A("done.version", { version: String(r) }) }),
		i.length > 0 && g(C, {
			kind: "warning",
			children: A("done.passwords", { count: i.length })
		}),
		a.length > 0 && g("h3", { children: A("done.rejected") }),
		a.length > 0 && g(K, {
			rows: a,
			order: [],
			label: A("done.rejected")
		}),
		g("div", {
			class: "admin-toolbar",
			children: [i.length > 0 && g(s, {
				primary: !0,
				icon: u,
				onClick: () => {
					O(i), e.hasSavedPasswords.value = !0;
				},
				children: A("done.download")
			}), g(s, {
				disabled: e.isUnfinished.value,
				onClick: () => Y.value = new H(e.kind),
				children: A("again")
			})]
		})
	] });
}
export { Z as default };
