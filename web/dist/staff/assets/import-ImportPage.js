import { At as e, Dn as t, En as n, F as r, Fn as i, Gn as a, In as o, Kn as s, Ln as c, On as l, P as u, Vn as d, Xt as f, Z as p, b as m, cn as h, in as g, jn as _, kn as v, nn as y, qt as b, rn as x, tn as S } from "./shared.js";
import { n as C, r as w, t as T } from "./Sheet.js";
import { t as E } from "./saveFile.js";
// src/admin/parts/csv.ts
function D(e, t) {
	let n = new Intl.NumberFormat(v.peek()).format(.5).includes(",") ? ";" : ",", r = (e) => {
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
}, A = t(k, { de: () => n(() => import("./import-de.js"), [], import.meta.url) }), j = (e) => e in k;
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
function F({ job: t, preview: n }) {
	let i = t.choices.value, a = P.filter((e) => e !== "single_sign_on" || n.single_sign_on), o = n.separator === "	" ? A("format.tab") : `"${n.separator}"`;
	return e("section", {
		"aria-labelledby": "import-format",
		children: [
			e("h2", {
				id: "import-format",
				children: A("format")
			}),
			e("p", {
				class: "soft",
				children: A("format.found", {
					row: n.header_row,
					separator: o
				})
			}),
			e("div", {
				class: "admin-toolbar",
				children: [
					e(r, {
						label: A("encoding"),
						choices: N.map(([e, t]) => ({
							value: e,
							label: t
						})),
						value: t.isReading.value ? i.encoding ?? n.encoding : n.encoding,
						onChange: (e) => t.choose({ encoding: e.currentTarget.value })
					}),
					t.kind !== "responses" && n.units.length > 1 && e(r, {
						label: A("unit"),
						choices: n.units.map((e) => ({
							value: e,
							label: e
						})),
						value: i.unit ?? n.unit,
						onChange: (e) => t.choose({ unit: e.currentTarget.value })
					}),
					t.kind === "agents" && e(r, {
						label: A("passwords"),
						choices: a.map((e) => ({
							value: e,
							label: A(`passwords.${e}`)
						})),
						value: i.passwords,
						onChange: (e) => t.choose({ passwords: e.currentTarget.value })
					})
				]
			}),
			n.samples.length > 0 && e(C, {
				kind: n.encoding_guessed ? "warning" : "info",
				children: [n.encoding_guessed && e("p", { children: A("encoding.guessed") }), e("p", { children: [
					A("encoding.samples"),
					" ",
					e("b", { children: n.samples.map(l).join(" · ") })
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
	return e("section", {
		"aria-labelledby": "import-columns",
		children: [
			e("h2", {
				id: "import-columns",
				children: A("columns")
			}),
			i > 0 && e(C, {
				kind: "warning",
				children: A("columns.ignored", { count: i })
			}),
			e("table", {
				class: "admin-table import-columns",
				children: [e("thead", { children: e("tr", { children: [
					e("th", {
						scope: "col",
						children: A("column")
					}),
					e("th", {
						scope: "col",
						children: A("column.header")
					}),
					e("th", {
						scope: "col",
						children: A("column.sample")
					}),
					e("th", {
						scope: "col",
						children: A("column.field")
					})
				] }) }), e("tbody", { children: n.columns.map((i) => e("tr", { children: [
					e("th", {
						scope: "row",
						children: i.letter
					}),
					e("td", { children: l(i.header) }),
					e("td", {
						class: "soft",
						children: l(i.sample)
					}),
					e("td", { children: e("select", {
						class: "field",
						"aria-label": A("column.fieldOf", { letter: i.letter }),
						value: r[i.letter] ?? i.field ?? "",
						onChange: (e) => t.choose({ columns: {
							...r,
							[i.letter]: e.currentTarget.value
						} }),
						children: [e("option", {
							value: "",
							children: A("column.ignore")
						}), I(i, n.fields).map((t) => e("option", {
							value: t,
							children: M(t)
						}, t))]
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
		g(this, "kind", void 0), g(this, "choices", c({
			passwords: "temporary",
			columns: {}
		})), g(this, "preview", c(null)), g(this, "isReading", c(!1)), g(this, "skipsInvalid", c(!1)), g(this, "error", c("")), g(this, "progress", c(null)), g(this, "isRetrying", c(!1)), g(this, "result", c(null)), g(this, "hasSavedPasswords", c(!1)), g(this, "rows", i(() => this.preview.value?.rows.filter(({ status: e }) => e === "new" || e === "changed") ?? [])), g(this, "isBlocked", i(() => (this.preview.value?.counts.invalid ?? 0) > 0 && !this.skipsInvalid.value)), g(this, "isUnfinished", i(() => this.progress.value !== null || !!this.result.value?.passwords.length && !this.hasSavedPasswords.value)), g(this, "file", null), g(this, "generation", 0), g(this, "key", h()), this.kind = e;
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
			token: f.peek()?.token ?? "",
			path: { kind: t },
			query: o,
			file: n,
			timeoutMs: V
		}, c = await y("POST /v1/admin/import/{kind}/preview", s).catch((t) => (e === this.generation && (this.error.value = U(t)), null));
		e === this.generation && (this.preview.value = c, this.isReading.value = !1, this.skipsInvalid.value = !1, this.key = h());
	}
	async apply() {
		let e = this.preview.peek();
		if (e && this.progress.peek() === null) {
			this.error.value = "";
			try {
				this.result.value = await this.send(e.version);
			} catch (e) {
				let t = e instanceof S && e.code === "version_conflict";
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
		})), n = this.kind === "contacts" ? B : t.length, r = {
			imported: 0,
			rejected: [],
			passwords: []
		};
		for (let i = 0; i < t.length; i += n) {
			this.progress.value = i;
			let a = {
				path: { kind: this.kind },
				header: {
					"If-Match": String(e),
					"Idempotency-Key": `${this.key}-${i}`
				},
				body: {
					rows: t.slice(i, i + n),
					passwords: this.choices.peek().passwords
				},
				timeoutMs: V
			}, o = await x(() => b("POST /v1/admin/import/{kind}/apply", a), () => this.isRetrying.value = !0);
			this.isRetrying.value = !1, r = {
				...o,
				imported: r.imported + o.imported,
				rejected: [...r.rejected, ...o.rejected]
			};
		}
		return r;
	}
}, U = (e) => e instanceof S && !e.retryable && e.status !== 401 ? e.message : m(e), W = 50;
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
function K({ rows: t, order: n, label: r }) {
	let i = _(0), a = Math.min(i.value, Math.max(0, Math.ceil(t.length / W) - 1)) * W, o = t.slice(a, a + W), c = [...new Set([...n, ...o.flatMap(({ values: e }) => Object.keys(e))])], l = (e) => i.value = Math.max(0, a / W + e);
	return t.length === 0 ? e("p", {
		class: "soft",
		children: A("preview.empty")
	}) : e(s, { children: [e("section", {
		class: "import-rows",
		tabIndex: 0,
		"aria-label": r,
		children: e("table", {
			class: "admin-table",
			children: [e("thead", { children: e("tr", { children: [
				e("th", {
					scope: "col",
					children: A("row")
				}),
				e("th", {
					scope: "col",
					children: A("status")
				}),
				c.map((t) => e("th", {
					scope: "col",
					children: M(t)
				}, t))
			] }) }), e("tbody", { children: o.map(({ row: t, status: n, values: r, changed: i, problems: a }) => e("tr", {
				class: n,
				children: [
					e("th", {
						scope: "row",
						children: t
					}),
					e("td", {
						class: "import-status",
						children: [
							e("b", { children: A(`status.${n}`) }),
							n === "changed" && e("p", {
								class: "soft",
								children: A("changes", { fields: i.map(M).join(", ") })
							}),
							a.map((t) => e("p", { children: G(t) }, G(t)))
						]
					}),
					c.map((t) => e("td", { children: e("bdi", { children: r[t] }) }, t))
				]
			}, t)) })]
		})
	}), t.length > W && e("div", {
		class: "import-pages",
		children: [
			e(u, {
				small: !0,
				"aria-disabled": a === 0,
				onClick: () => l(-1),
				children: A("pages.previous")
			}),
			e("span", {
				role: "status",
				children: A("pages.position", {
					from: a + 1,
					to: a + o.length,
					count: t.length
				})
			}),
			e(u, {
				small: !0,
				"aria-disabled": a + W >= t.length,
				onClick: () => l(1),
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
], Y = c(new H("agents")), X = f.peek()?.agent;
o(() => {
	let e = f.value?.agent ?? X;
	e !== X && (Y.value = new H("agents")), X = e;
}), addEventListener("beforeunload", (e) => Y.peek().isUnfinished.peek() && e.preventDefault());
function Z() {
	let t = Y.value, [n, r] = [t.preview.value, t.result.value];
	return e(T, {
		title: w("page.import"),
		class: "import",
		children: r ? e(te, {
			job: t,
			result: r
		}) : e(s, { children: [
			e("fieldset", {
				disabled: t.progress.value !== null,
				children: [
					e(Q, { job: t }),
					n && e(F, {
						job: t,
						preview: n
					}),
					n && e(L, {
						job: t,
						preview: n
					})
				]
			}),
			n && e($, {
				job: t,
				preview: n
			}),
			t.error.value && e(C, {
				kind: "error",
				children: t.error.value
			}),
			n && n.errors.length === 0 && e(ee, {
				job: t,
				invalid: n.counts.invalid
			})
		] })
	});
}
function Q({ job: t }) {
	let n = q[t.kind], i = t.preview.value?.counts;
	return e("section", { children: [
		e("p", { children: A("intro") }),
		e("div", {
			class: "admin-toolbar",
			children: [
				e(r, {
					label: A("kind"),
					choices: R.map((e) => ({
						value: e,
						label: A(`kind.${e}`)
					})),
					value: t.kind,
					onChange: (e) => Y.value = new H(e.currentTarget.value)
				}),
				e(r, {
					type: "file",
					label: A("file"),
					hint: A("file.hint"),
					onClick: (e) => e.currentTarget.value = "",
					onChange: ({ currentTarget: { files: e } }) => e?.[0] && t.open(e[0])
				}, t.kind),
				e(u, {
					icon: p,
					onClick: () => D(`${t.kind}.csv`, [Object.keys(n).map(M), Object.values(n)]),
					children: A("template")
				})
			]
		}),
		e("p", {
			role: "status",
			class: "import-counts",
			children: t.isReading.value ? A("reading") : i && A("counts", i)
		})
	] });
}
function $({ job: t, preview: n }) {
	let i = _(null), a = i.value ?? (n.counts.invalid > 0 ? "invalid" : "");
	return e("section", {
		"aria-labelledby": "import-preview",
		"aria-busy": t.isReading.value,
		children: [
			e("h2", {
				id: "import-preview",
				children: A("preview")
			}),
			n.errors.map((t) => e(C, {
				kind: "error",
				children: t
			}, t)),
			n.warnings.map((t) => e(C, {
				kind: "warning",
				children: t
			}, t)),
			e("div", {
				class: "admin-toolbar",
				children: e(r, {
					label: A("show"),
					emptyLabel: `${A("show.all")} (${n.rows.length})`,
					choices: J.map((e) => ({
						value: e,
						label: `${A(`status.${e}`)} (${n.counts[e]})`
					})),
					value: a,
					onChange: (e) => i.value = e.currentTarget.value
				})
			}),
			e(K, {
				label: A(`kind.${t.kind}`),
				rows: a ? n.rows.filter(({ status: e }) => e === a) : n.rows,
				order: n.columns.flatMap(({ field: e }) => e ?? [])
			}, a)
		]
	});
}
function ee({ job: t, invalid: n }) {
	let [r, i] = [t.progress.value, t.rows.value.length];
	return r === null ? e("section", { children: [n > 0 && e("label", {
		class: "import-skip",
		children: [e("input", {
			type: "checkbox",
			checked: t.skipsInvalid.value,
			onChange: (e) => t.skipsInvalid.value = e.currentTarget.checked
		}), A("skip", { count: n })]
	}), e("div", {
		class: "import-pages",
		children: [e(u, {
			primary: !0,
			disabled: i === 0 || t.isBlocked.value || t.isReading.value,
			onClick: () => t.apply(),
			children: A("apply", { count: i })
		}), t.isBlocked.value && e("span", {
			class: "soft",
			children: A("skip.needed")
		})]
	})] }) : e("section", { children: [e("progress", {
		"aria-labelledby": "import-progress",
		max: i,
		...t.kind === "contacts" ? { value: r } : {}
	}), e("p", {
		id: "import-progress",
		role: "status",
		children: t.isRetrying.value ? A("progress.retrying") : A("progress", {
			done: r,
			count: i
		})
	})] });
}
function te({ job: t, result: n }) {
	let { imported: r, version: i, passwords: o, rejected: s } = n, c = d(null);
	return a(() => c.current?.focus(), []), e("section", { children: [
		e("h2", {
			ref: c,
			tabIndex: -1,
			children: A("done", { count: r })
		}),
		i !== void 0 && e("p", { children: A("done.version", { version: String(i) }) }),
		o.length > 0 && e(C, {
			kind: "warning",
			children: A("done.passwords", { count: o.length })
		}),
		s.length > 0 && e("h3", { children: A("done.rejected") }),
		s.length > 0 && e(K, {
			rows: s,
			order: [],
			label: A("done.rejected")
		}),
		e("div", {
			class: "admin-toolbar",
			children: [o.length > 0 && e(u, {
				primary: !0,
				icon: p,
				onClick: () => {
					O(o), t.hasSavedPasswords.value = !0;
				},
				children: A("done.download")
			}), e(u, {
				disabled: t.isUnfinished.value,
				onClick: () => Y.value = new H(t.kind),
				children: A("again")
			})]
		})
	] });
}
export { Z as default };
