import { $n as e, B as t, Fn as n, Gn as r, In as i, It as a, Ln as o, Pn as s, Un as c, Wn as l, Yn as u, dn as d, er as f, hn as p, in as m, ln as h, nt as g, tn as _, un as v, x as y, z as b, zn as x } from "./shared.js";
import { n as S, r as C, t as w } from "./Sheet.js";
import { t as T } from "./saveFile.js";
// src/admin/parts/csv.ts
function E(e, t) {
	let n = new Intl.NumberFormat(o.peek()).format(.5).includes(",") ? ";" : ",", r = (e) => {
		let t = e.replace(/^[=+@-]/, "'$&");
		return /[",;\r\n]/.test(t) ? `"${t.replaceAll("\"", "\"\"")}"` : t;
	};
	T(`﻿${t.map((e) => `${e.map(r).join(n)}\r
`).join("")}`, e);
}
var D = (e) => E("passwords.csv", [["name", "password"], ...e.map(({ name: e, password: t }) => [e, t])]), O = {
	kind: "What to import",
	"kind.agents": "Agents",
	"kind.contacts": "Contacts",
	"kind.responses": "Standard responses",
	intro: "An import adds and updates entries. It deletes none, and an empty cell changes nothing. You see a preview first.",
	file: "CSV or Excel file",
	sheet: "Sheet",
	"file.hint": "up to 10 MB and 50,000 rows",
	"file.tooLarge": "The file is larger than 10 MB. Split it into several files.",
	"file.unreadable": "The file cannot be read. Choose it again.",
	template: "Download a template",
	reading: "Reading the file…",
	format: "Format",
	"format.found": "The header is in row {row}. Separator: {separator}",
	"format.header": "The header is in row {row}.",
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
	"field.middle_name": "Middle name",
	"field.display_name": "Display name",
	"field.company": "Company",
	"field.status": "Status",
	"field.suspended": "Suspended",
	"field.teams": "Teams",
	"field.email.": "Email {name}",
	"field.phone.": "Phone {name}",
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
}, k = n(O, { de: () => s(() => import("./import-de.js"), [], import.meta.url) }), A = (e) => e in O;
function j(e) {
	let t = e.indexOf(".") + 1, n = `field.${t ? e.slice(0, t) : e}`;
	return A(n) ? k(n, { name: e.slice(t) }) : e;
}
// src/admin/import/Format.tsx
var M = [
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
], N = [
	"temporary",
	"single_sign_on",
	"reset"
];
function P({ job: e, preview: n }) {
	let r = e.choices.value, o = N.filter((e) => e !== "single_sign_on" || n.single_sign_on), s = n.sheet === void 0, c = n.separator === "	" ? k("format.tab") : `"${n.separator}"`;
	return a("section", {
		"aria-labelledby": "import-format",
		children: [
			a("h2", {
				id: "import-format",
				children: k("format")
			}),
			a("p", {
				class: "soft",
				children: k(s ? "format.found" : "format.header", {
					row: n.header_row,
					separator: c
				})
			}),
			a("div", {
				class: "admin-toolbar",
				children: [
					s && a(t, {
						label: k("encoding"),
						choices: M.map(([e, t]) => ({
							value: e,
							label: t
						})),
						value: e.isReading.value ? r.encoding ?? n.encoding : n.encoding,
						onChange: (t) => e.choose({ encoding: t.currentTarget.value })
					}),
					e.kind !== "responses" && n.units.length > 1 && a(t, {
						label: k("unit"),
						choices: n.units.map((e) => ({
							value: e,
							label: e
						})),
						value: r.unit ?? n.unit,
						onChange: (t) => e.choose({ unit: t.currentTarget.value })
					}),
					e.kind === "agents" && a(t, {
						label: k("passwords"),
						choices: o.map((e) => ({
							value: e,
							label: k(`passwords.${e}`)
						})),
						value: r.passwords,
						onChange: (t) => e.choose({ passwords: t.currentTarget.value })
					})
				]
			}),
			s && n.samples.length > 0 && a(S, {
				kind: n.encoding_guessed ? "warning" : "info",
				children: [n.encoding_guessed && a("p", { children: k("encoding.guessed") }), a("p", { children: [
					k("encoding.samples"),
					" ",
					a("b", { children: n.samples.map(i).join(" · ") })
				] })]
			})
		]
	});
}
function F({ header: e, field: t }, { fields: n, columns: r }) {
	let i = [...e.replace(/^attribute?[.:]/i, "")].slice(0, 64).join("").trim(), a = (e) => {
		if (e === "attribute.") return i;
		if (e === "email." || e === "phone.") {
			let n = r.map((t) => t.field?.startsWith(e) ? Number(t.field.slice(e.length)) : 1);
			return t?.startsWith(e) ? "" : String(Math.max(...n) + 1);
		}
		let n = i.toLowerCase();
		return (e === "text." ? /^[a-z]{2,3}(-[a-z0-9]+)*$/ : /^[a-z0-9-]+$/).test(n) ? n : "";
	}, o = n.map((e) => e.endsWith(".") ? a(e) && e + a(e) : e);
	return [...new Set([...o, t ?? ""])].filter(Boolean);
}
function I({ job: e, preview: t }) {
	let { columns: n } = e.choices.value, r = t.columns.some(({ sample: e }) => e), o = t.columns.filter(({ sample: e }) => e || !r || t.errors.length > 0), s = o.filter(({ field: e }) => !e).length;
	return a("section", {
		"aria-labelledby": "import-columns",
		children: [
			a("h2", {
				id: "import-columns",
				children: k("columns")
			}),
			s > 0 && a(S, {
				kind: "warning",
				children: k("columns.ignored", { count: s })
			}),
			a("table", {
				class: "admin-table import-columns",
				children: [a("thead", { children: a("tr", { children: [
					a("th", {
						scope: "col",
						children: k("column")
					}),
					a("th", {
						scope: "col",
						children: k("column.header")
					}),
					a("th", {
						scope: "col",
						children: k("column.sample")
					}),
					a("th", {
						scope: "col",
						children: k("column.field")
					})
				] }) }), a("tbody", { children: o.map((r) => a("tr", { children: [
					a("th", {
						scope: "row",
						children: r.letter
					}),
					a("td", { children: i(r.header) }),
					a("td", {
						class: "soft",
						children: i(r.sample)
					}),
					a("td", { children: a("select", {
						class: "field",
						"aria-label": k("column.fieldOf", { letter: r.letter }),
						value: n[r.letter] ?? r.field ?? "",
						onChange: (t) => e.choose({ columns: {
							...n,
							[r.letter]: t.currentTarget.value
						} }),
						children: [a("option", {
							value: "",
							children: k("column.ignore")
						}), F(r, t).map((e) => a("option", {
							value: e,
							children: j(e)
						}, e))]
					}) })
				] }, r.letter)) })]
			})
		]
	});
}
// src/admin/import/job.ts
var L = [
	"agents",
	"contacts",
	"responses"
], R = 10 << 20, z = 500, B = 3e5, V = class {
	constructor(e) {
		this.choices = r({
			passwords: "temporary",
			columns: {}
		}), this.preview = r(null), this.sheets = r([]), this.isReading = r(!1), this.skipsInvalid = r(!1), this.error = r(""), this.progress = r(null), this.isRetrying = r(!1), this.result = r(null), this.hasSavedPasswords = r(!1), this.rows = c(() => this.preview.value?.rows.filter(({ status: e }) => e === "new" || e === "changed") ?? []), this.isBlocked = c(() => (this.preview.value?.counts.invalid ?? 0) > 0 && !this.skipsInvalid.value), this.isUnfinished = c(() => this.progress.value !== null || !!this.result.value?.passwords.length && !this.hasSavedPasswords.value), this.file = null, this.generation = 0, this.key = p(), this.kind = e;
	}
	async open(e) {
		this.generation += 1, this.preview.value = null, this.sheets.value = [], this.isReading.value = !1, this.choices.value = {
			passwords: this.choices.peek().passwords,
			columns: {}
		};
		let t = e.size > R, n = t ? null : await e.arrayBuffer().catch(() => null);
		if (this.file = n && new Blob([n], { type: "application/octet-stream" }), this.file) return this.read();
		this.error.value = k(t ? "file.tooLarge" : "file.unreadable");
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
			token: m.peek()?.token ?? "",
			path: { kind: t },
			query: o,
			file: n,
			timeoutMs: B
		}, c = await v("POST /v1/admin/import/{kind}/preview", s).catch((t) => (e === this.generation && (this.error.value = H(t)), null));
		e === this.generation && (this.preview.value = c, c && (this.sheets.value = this.preview.value?.sheets ?? []), this.isReading.value = !1, this.skipsInvalid.value = !1, this.key = p());
	}
	async apply() {
		let e = this.preview.peek();
		if (e && this.progress.peek() === null) {
			this.error.value = "";
			try {
				this.result.value = await this.send(e.version);
			} catch (e) {
				let t = e instanceof h && e.code === "version_conflict";
				t && await this.read(), this.error.value = t ? k("outdated") : H(e);
			} finally {
				this.progress.value = null, this.isRetrying.value = !1;
			}
		}
	}
	async send(e) {
		let t = this.rows.peek().map(({ row: e, values: t }) => ({
			row: e,
			values: t
		})), n = this.kind === "contacts" ? z : t.length, r = {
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
				timeoutMs: B
			}, o = await d(() => _("POST /v1/admin/import/{kind}/apply", a), () => this.isRetrying.value = !0);
			this.isRetrying.value = !1, r = {
				...o,
				imported: r.imported + o.imported,
				rejected: [...r.rejected, ...o.rejected]
			};
		}
		return r;
	}
}, H = (e) => e instanceof h && !e.retryable && e.status !== 401 ? e.message : y(e), U = 50;
function W({ column: e, field: t, cause: n, value: r, message: i }) {
	let a = t ? j(t) : "";
	return `${e ? k(a ? "problem.column" : "problem.letter", {
		letter: e,
		field: a
	}) : a && `${a}:`} ${k(`cause.${n}`, {
		value: r,
		message: i
	})}`.trim();
}
function G({ rows: e, order: t, label: n }) {
	let r = x(0), i = Math.min(r.value, Math.max(0, Math.ceil(e.length / U) - 1)) * U, o = e.slice(i, i + U), s = [...new Set([...t, ...o.flatMap(({ values: e }) => Object.keys(e))])], c = (e) => r.value = Math.max(0, i / U + e);
	return e.length === 0 ? a("p", {
		class: "soft",
		children: k("preview.empty")
	}) : a(f, { children: [a("section", {
		class: "import-rows",
		tabIndex: 0,
		"aria-label": n,
		children: a("table", {
			class: "admin-table",
			children: [a("thead", { children: a("tr", { children: [
				a("th", {
					scope: "col",
					children: k("row")
				}),
				a("th", {
					scope: "col",
					children: k("status")
				}),
				s.map((e) => a("th", {
					scope: "col",
					children: j(e)
				}, e))
			] }) }), a("tbody", { children: o.map(({ row: e, status: t, values: n, changed: r, problems: i }) => a("tr", {
				class: t,
				children: [
					a("th", {
						scope: "row",
						children: e
					}),
					a("td", {
						class: "import-status",
						children: [
							a("b", { children: k(`status.${t}`) }),
							t === "changed" && a("p", {
								class: "soft",
								children: k("changes", { fields: r.map(j).join(", ") })
							}),
							i.map((e) => a("p", { children: W(e) }, W(e)))
						]
					}),
					s.map((e) => a("td", { children: a("bdi", { children: /^(email|phone|mobile)/.test(e) ? n[e]?.replaceAll(" ::: ", ", ") : n[e] }) }, e))
				]
			}, e)) })]
		})
	}), e.length > U && a("div", {
		class: "import-pages",
		children: [
			a(b, {
				small: !0,
				"aria-disabled": i === 0,
				onClick: () => c(-1),
				children: k("pages.previous")
			}),
			a("span", {
				role: "status",
				children: k("pages.position", {
					from: i + 1,
					to: i + o.length,
					count: e.length
				})
			}),
			a(b, {
				small: !0,
				"aria-disabled": i + U >= e.length,
				onClick: () => c(1),
				children: k("pages.next")
			})
		]
	})] });
}
// src/admin/import/templates.ts
var K = {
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
}, q = [
	"new",
	"changed",
	"unchanged",
	"invalid"
], J = r(new V("agents")), Y = m.peek()?.agent;
l(() => {
	let e = m.value?.agent ?? Y;
	e !== Y && (J.value = new V("agents")), Y = e;
}), addEventListener("beforeunload", (e) => J.peek().isUnfinished.peek() && e.preventDefault());
function X() {
	let e = J.value, [t, n] = [e.preview.value, e.result.value];
	return a(w, {
		title: C("page.import"),
		class: "import",
		children: n ? a(ee, {
			job: e,
			result: n
		}) : a(f, { children: [
			a("fieldset", {
				disabled: e.progress.value !== null,
				children: [
					a(Z, { job: e }),
					t && a(P, {
						job: e,
						preview: t
					}),
					t && a(I, {
						job: e,
						preview: t
					})
				]
			}),
			t && a(Q, {
				job: e,
				preview: t
			}),
			e.error.value && a(S, {
				kind: "error",
				children: e.error.value
			}),
			t && t.errors.length === 0 && a($, {
				job: e,
				invalid: t.counts.invalid
			})
		] })
	});
}
function Z({ job: e }) {
	let n = K[e.kind], r = e.preview.value?.counts;
	return a("section", { children: [
		a("p", { children: k("intro") }),
		a("div", {
			class: "admin-toolbar",
			children: [
				a(t, {
					label: k("kind"),
					choices: L.map((e) => ({
						value: e,
						label: k(`kind.${e}`)
					})),
					value: e.kind,
					onChange: (e) => J.value = new V(e.currentTarget.value)
				}),
				a(t, {
					type: "file",
					label: k("file"),
					hint: k("file.hint"),
					onClick: (e) => e.currentTarget.value = "",
					onChange: ({ currentTarget: { files: t } }) => t?.[0] && e.open(t[0])
				}, e.kind),
				e.sheets.value.length > 1 && a(t, {
					label: k("sheet"),
					choices: e.sheets.value.map((e) => ({
						value: e,
						label: e
					})),
					value: e.choices.value.sheet ?? e.preview.value?.sheet ?? "",
					onChange: (t) => e.choose({
						sheet: t.currentTarget.value,
						columns: {}
					})
				}),
				a(b, {
					icon: g,
					onClick: () => E(`${e.kind}.csv`, [Object.keys(n).map(j), Object.values(n)]),
					children: k("template")
				})
			]
		}),
		a("p", {
			role: "status",
			class: "import-counts",
			children: e.isReading.value ? k("reading") : r && k("counts", r)
		})
	] });
}
function Q({ job: e, preview: n }) {
	let r = x(null), i = r.value ?? (n.counts.invalid > 0 ? "invalid" : "");
	return a("section", {
		"aria-labelledby": "import-preview",
		"aria-busy": e.isReading.value,
		children: [
			a("h2", {
				id: "import-preview",
				children: k("preview")
			}),
			n.errors.map((e) => a(S, {
				kind: "error",
				children: e
			}, e)),
			n.warnings.map((e) => a(S, {
				kind: "warning",
				children: e
			}, e)),
			a("div", {
				class: "admin-toolbar",
				children: a(t, {
					label: k("show"),
					emptyLabel: `${k("show.all")} (${n.rows.length})`,
					choices: q.map((e) => ({
						value: e,
						label: `${k(`status.${e}`)} (${n.counts[e]})`
					})),
					value: i,
					onChange: (e) => r.value = e.currentTarget.value
				})
			}),
			a(G, {
				label: k(`kind.${e.kind}`),
				rows: i ? n.rows.filter(({ status: e }) => e === i) : n.rows,
				order: n.columns.flatMap(({ field: e, sample: t }) => e && t ? e : [])
			}, i)
		]
	});
}
function $({ job: e, invalid: t }) {
	let [n, r] = [e.progress.value, e.rows.value.length];
	return n === null ? a("section", { children: [t > 0 && a("label", {
		class: "import-skip",
		children: [a("input", {
			type: "checkbox",
			checked: e.skipsInvalid.value,
			onChange: (t) => e.skipsInvalid.value = t.currentTarget.checked
		}), k("skip", { count: t })]
	}), a("div", {
		class: "import-pages",
		children: [a(b, {
			primary: !0,
			disabled: r === 0 || e.isBlocked.value || e.isReading.value,
			onClick: () => e.apply(),
			children: k("apply", { count: r })
		}), e.isBlocked.value && a("span", {
			class: "soft",
			children: k("skip.needed")
		})]
	})] }) : a("section", { children: [a("progress", {
		"aria-labelledby": "import-progress",
		max: r,
		...e.kind === "contacts" ? { value: n } : {}
	}), a("p", {
		id: "import-progress",
		role: "status",
		children: e.isRetrying.value ? k("progress.retrying") : k("progress", {
			done: n,
			count: r
		})
	})] });
}
function ee({ job: t, result: n }) {
	let { imported: r, version: i, passwords: o, rejected: s } = n, c = u(null);
	return e(() => c.current?.focus(), []), a("section", { children: [
		a("h2", {
			ref: c,
			tabIndex: -1,
			children: k("done", { count: r })
		}),
		i !== void 0 && a("p", { children: k("done.version", { version: String(i) }) }),
		o.length > 0 && a(S, {
			kind: "warning",
			children: k("done.passwords", { count: o.length })
		}),
		s.length > 0 && a("h3", { children: k("done.rejected") }),
		s.length > 0 && a(G, {
			rows: s,
			order: [],
			label: k("done.rejected")
		}),
		a("div", {
			class: "admin-toolbar",
			children: [o.length > 0 && a(b, {
				primary: !0,
				icon: g,
				onClick: () => {
					D(o), t.hasSavedPasswords.value = !0;
				},
				children: k("done.download")
			}), a(b, {
				disabled: t.isUnfinished.value,
				onClick: () => J.value = new V(t.kind),
				children: k("again")
			})]
		})
	] });
}
export { X as default };
