import { An as e, In as t, M as n, Mn as r, Q as i, Sn as a, Sr as o, Z as s, Zt as c, _r as l, a as u, dr as d, fr as f, gn as p, ht as m, ir as h, jn as g, nr as _, o as v, pr as y, rr as b, sr as x, xr as S } from "./shared.js";
import { c as C, q as w } from "./center.js";
import { t as T } from "./Notice.js";
import { t as E } from "./Sheet.js";
// src/admin/import/i18n/en.ts
var D = {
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
}, O = b(D, { de: () => _(() => import("./import-de.js"), [], import.meta.url) }), k = (e) => e in D;
function A(e) {
	let t = e.indexOf(".") + 1, n = `field.${t ? e.slice(0, t) : e}`;
	return k(n) ? O(n, { name: e.slice(t) }) : e;
}
// src/admin/import/templates.ts
var j = {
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
}, M = (e) => !(C.value && /^units?$/.test(e)), N = [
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
function F({ job: e, preview: t }) {
	let n = e.choices.value, r = P.filter((e) => e !== "single_sign_on" || t.single_sign_on), a = t.sheet === void 0, o = t.separator === "	" ? O("format.tab") : `"${t.separator}"`;
	return c("section", {
		"aria-labelledby": "import-format",
		children: [
			c("h2", {
				id: "import-format",
				children: O("format")
			}),
			c("p", {
				class: "soft",
				children: O(a ? "format.found" : "format.header", {
					row: t.header_row,
					separator: o
				})
			}),
			c("div", {
				class: "admin-toolbar",
				children: [
					a && c(i, {
						label: O("encoding"),
						choices: N.map(([e, t]) => ({
							value: e,
							label: t
						})),
						value: e.isReading.value ? n.encoding ?? t.encoding : t.encoding,
						onChange: (t) => e.choose({ encoding: t.currentTarget.value })
					}),
					e.kind !== "responses" && t.units.length > 1 && c(i, {
						label: O("unit"),
						choices: t.units.map((e) => ({
							value: e,
							label: e
						})),
						value: n.unit ?? t.unit,
						onChange: (t) => e.choose({ unit: t.currentTarget.value })
					}),
					e.kind === "agents" && c(i, {
						label: O("passwords"),
						choices: r.map((e) => ({
							value: e,
							label: O(`passwords.${e}`)
						})),
						value: n.passwords,
						onChange: (t) => e.choose({ passwords: t.currentTarget.value })
					})
				]
			}),
			a && t.samples.length > 0 && c(T, {
				kind: t.encoding_guessed ? "warning" : "info",
				children: [t.encoding_guessed && c("p", { children: O("encoding.guessed") }), c("p", { children: [
					O("encoding.samples"),
					" ",
					c("b", { children: t.samples.map(h).join(" · ") })
				] })]
			})
		]
	});
}
function I({ header: e, field: t }, { fields: n, columns: r }) {
	let i = [...e.replace(/^attribute?[.:]/i, "")].slice(0, 64).join("").trim(), a = (e) => {
		if (e === "attribute.") return i;
		if (e === "email." || e === "phone.") {
			let n = r.map((t) => t.field?.startsWith(e) ? Number(t.field.slice(e.length)) : 1);
			return t?.startsWith(e) ? "" : String(Math.max(...n) + 1);
		}
		let n = i.toLowerCase();
		return (e === "text." ? /^[a-z]{2,3}(-[a-z0-9]+)*$/ : /^[a-z0-9-]+$/).test(n) ? n : "";
	}, o = n.filter(M).map((e) => e.endsWith(".") ? a(e) && e + a(e) : e);
	return [...new Set([...o, t ?? ""])].filter(Boolean);
}
function L({ job: e, preview: t }) {
	let { columns: n } = e.choices.value, r = t.columns.some(({ sample: e }) => e), i = t.columns.filter(({ sample: e }) => e || !r || t.errors.length > 0), a = i.filter(({ field: e }) => !e).length;
	return c("section", {
		"aria-labelledby": "import-columns",
		children: [
			c("h2", {
				id: "import-columns",
				children: O("columns")
			}),
			a > 0 && c(T, {
				kind: "warning",
				children: O("columns.ignored", { count: a })
			}),
			c("table", {
				class: "admin-table import-columns",
				children: [c("thead", { children: c("tr", { children: [
					c("th", {
						scope: "col",
						children: O("column")
					}),
					c("th", {
						scope: "col",
						children: O("column.header")
					}),
					c("th", {
						scope: "col",
						children: O("column.sample")
					}),
					c("th", {
						scope: "col",
						children: O("column.field")
					})
				] }) }), c("tbody", { children: i.map((r) => c("tr", { children: [
					c("th", {
						scope: "row",
						children: r.letter
					}),
					c("td", { children: h(r.header) }),
					c("td", {
						class: "soft",
						children: h(r.sample)
					}),
					c("td", { children: c("select", {
						class: "field",
						"aria-label": O("column.fieldOf", { letter: r.letter }),
						value: n[r.letter] ?? r.field ?? "",
						onChange: (t) => e.choose({ columns: {
							...n,
							[r.letter]: t.currentTarget.value
						} }),
						children: [c("option", {
							value: "",
							children: O("column.ignore")
						}), I(r, t).map((e) => c("option", {
							value: e,
							children: A(e)
						}, e))]
					}) })
				] }, r.letter)) })]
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
		this.choices = y({
			passwords: "temporary",
			columns: {}
		}), this.preview = y(null), this.sheets = y([]), this.isReading = y(!1), this.skipsInvalid = y(!1), this.error = y(""), this.progress = y(null), this.isRetrying = y(!1), this.result = y(null), this.hasSavedPasswords = y(!1), this.rows = d(() => this.preview.value?.rows.filter(({ status: e }) => e === "new" || e === "changed") ?? []), this.isBlocked = d(() => (this.preview.value?.counts.invalid ?? 0) > 0 && !this.skipsInvalid.value), this.isUnfinished = d(() => this.progress.value !== null || !!this.result.value?.passwords.length && !this.hasSavedPasswords.value), this.file = null, this.generation = 0, this.key = t(), this.kind = e;
	}
	async open(e) {
		this.generation += 1, this.preview.value = null, this.sheets.value = [], this.isReading.value = !1, this.choices.value = {
			passwords: this.choices.peek().passwords,
			columns: {}
		};
		let t = e.size > z, n = t ? null : await e.arrayBuffer().catch(() => null);
		if (this.file = n && new Blob([n], { type: "application/octet-stream" }), this.file) return this.read();
		this.error.value = O(t ? "file.tooLarge" : "file.unreadable");
	}
	choose(e) {
		return this.choices.value = {
			...this.choices.peek(),
			...e
		}, this.read();
	}
	async read() {
		this.generation += 1;
		let { generation: e, kind: n, file: r } = this;
		if (!r) return;
		let { columns: i, ...o } = this.choices.peek(), s = Object.entries(i).map(([e, t]) => [`column.${e}`, t || " "]), c = {
			...o,
			...Object.fromEntries(s)
		};
		this.isReading.value = !0, this.error.value = "";
		let l = {
			token: a.peek()?.token ?? "",
			path: { kind: n },
			query: c,
			file: r,
			timeoutMs: V
		}, u = await g("POST /v1/admin/import/{kind}/preview", l).catch((t) => (e === this.generation && (this.error.value = U(t)), null));
		e === this.generation && (this.preview.value = u, u && (this.sheets.value = this.preview.value?.sheets ?? []), this.isReading.value = !1, this.skipsInvalid.value = !1, this.key = t());
	}
	async apply() {
		let t = this.preview.peek();
		if (t && this.progress.peek() === null) {
			this.error.value = "";
			try {
				this.result.value = await this.send(t.version);
			} catch (t) {
				let n = t instanceof e && t.code === "version_conflict";
				n && await this.read(), this.error.value = n ? O("outdated") : U(t);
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
			}, s = await r(() => p("POST /v1/admin/import/{kind}/apply", o), () => this.isRetrying.value = !0);
			this.isRetrying.value = !1, i = {
				...s,
				imported: i.imported + s.imported,
				rejected: [...i.rejected, ...s.rejected]
			};
		}
		return i;
	}
}, U = (t) => t instanceof e && !t.retryable && t.status !== 401 ? t.message : n(t), W = 50;
function G({ column: e, field: t, cause: n, value: r, message: i }) {
	let a = t ? A(t) : "";
	return `${e ? O(a ? "problem.column" : "problem.letter", {
		letter: e,
		field: a
	}) : a && `${a}:`} ${O(`cause.${n}`, {
		value: r,
		message: i
	})}`.trim();
}
function K({ rows: e, order: t, label: n }) {
	let r = x(0), i = Math.min(r.value, Math.max(0, Math.ceil(e.length / W) - 1)) * W, a = e.slice(i, i + W), l = [...new Set([...t, ...a.flatMap(({ values: e }) => Object.keys(e)).filter(M)])], u = (e) => r.value = Math.max(0, i / W + e);
	return e.length === 0 ? c("p", {
		class: "soft",
		children: O("preview.empty")
	}) : c(o, { children: [c("section", {
		class: "import-rows",
		tabIndex: 0,
		"aria-label": n,
		children: c("table", {
			class: "admin-table",
			children: [c("thead", { children: c("tr", { children: [
				c("th", {
					scope: "col",
					children: O("row")
				}),
				c("th", {
					scope: "col",
					children: O("status")
				}),
				l.map((e) => c("th", {
					scope: "col",
					children: A(e)
				}, e))
			] }) }), c("tbody", { children: a.map(({ row: e, status: t, values: n, changed: r, problems: i }) => c("tr", {
				class: t,
				children: [
					c("th", {
						scope: "row",
						children: e
					}),
					c("td", {
						class: "import-status",
						children: [
							c("b", { children: O(`status.${t}`) }),
							t === "changed" && c("p", {
								class: "soft",
								children: O("changes", { fields: r.map(A).join(", ") })
							}),
							i.map((e) => c("p", { children: G(e) }, G(e)))
						]
					}),
					l.map((e) => c("td", { children: c("bdi", { children: /^(email|phone|mobile)/.test(e) ? n[e]?.replaceAll(" ::: ", ", ") : n[e] }) }, e))
				]
			}, e)) })]
		})
	}), e.length > W && c("div", {
		class: "import-pages",
		children: [
			c(s, {
				small: !0,
				"aria-disabled": i === 0,
				onClick: () => u(-1),
				children: O("pages.previous")
			}),
			c("span", {
				role: "status",
				children: O("pages.position", {
					from: i + 1,
					to: i + a.length,
					count: e.length
				})
			}),
			c(s, {
				small: !0,
				"aria-disabled": i + W >= e.length,
				onClick: () => u(1),
				children: O("pages.next")
			})
		]
	})] });
}
// src/admin/import/ImportPage.tsx
var q = [
	"new",
	"changed",
	"unchanged",
	"invalid"
], J = y(new H("agents")), Y = a.peek()?.agent;
f(() => {
	let e = a.value?.agent ?? Y;
	e !== Y && (J.value = new H("agents")), Y = e;
}), addEventListener("beforeunload", (e) => J.peek().isUnfinished.peek() && e.preventDefault());
function X() {
	let e = J.value, [t, n] = [e.preview.value, e.result.value];
	return c(E, {
		title: w("page.import"),
		class: "import",
		children: n ? c(ee, {
			job: e,
			result: n
		}) : c(o, { children: [
			c("fieldset", {
				disabled: e.progress.value !== null,
				children: [
					c(Z, { job: e }),
					t && c(F, {
						job: e,
						preview: t
					}),
					t && c(L, {
						job: e,
						preview: t
					})
				]
			}),
			t && c(Q, {
				job: e,
				preview: t
			}),
			e.error.value && c(T, {
				kind: "error",
				children: e.error.value
			}),
			t && t.errors.length === 0 && c($, {
				job: e,
				invalid: t.counts.invalid
			})
		] })
	});
}
function Z({ job: e }) {
	let t = Object.fromEntries(Object.entries(j[e.kind]).filter(([e]) => M(e))), n = e.preview.value?.counts;
	return c("section", { children: [
		c("p", { children: O("intro") }),
		c("div", {
			class: "admin-toolbar",
			children: [
				c(i, {
					label: O("kind"),
					choices: R.map((e) => ({
						value: e,
						label: O(`kind.${e}`)
					})),
					value: e.kind,
					onChange: (e) => J.value = new H(e.currentTarget.value)
				}),
				c(i, {
					type: "file",
					label: O("file"),
					hint: O("file.hint"),
					onClick: (e) => e.currentTarget.value = "",
					onChange: ({ currentTarget: { files: t } }) => t?.[0] && e.open(t[0])
				}, e.kind),
				e.sheets.value.length > 1 && c(i, {
					label: O("sheet"),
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
				c(s, {
					icon: m,
					onClick: () => u(`${e.kind}.csv`, [Object.keys(t).map(A), Object.values(t)]),
					children: O("template")
				})
			]
		}),
		c("p", {
			role: "status",
			class: "import-counts",
			children: e.isReading.value ? O("reading") : n && O("counts", n)
		})
	] });
}
function Q({ job: e, preview: t }) {
	let n = x(null), r = n.value ?? (t.counts.invalid > 0 ? "invalid" : "");
	return c("section", {
		"aria-labelledby": "import-preview",
		"aria-busy": e.isReading.value,
		children: [
			c("h2", {
				id: "import-preview",
				children: O("preview")
			}),
			t.errors.map((e) => c(T, {
				kind: "error",
				children: e
			}, e)),
			t.warnings.map((e) => c(T, {
				kind: "warning",
				children: e
			}, e)),
			c("div", {
				class: "admin-toolbar",
				children: c(i, {
					label: O("show"),
					emptyLabel: `${O("show.all")} (${t.rows.length})`,
					choices: q.map((e) => ({
						value: e,
						label: `${O(`status.${e}`)} (${t.counts[e]})`
					})),
					value: r,
					onChange: (e) => n.value = e.currentTarget.value
				})
			}),
			c(K, {
				label: O(`kind.${e.kind}`),
				rows: r ? t.rows.filter(({ status: e }) => e === r) : t.rows,
				order: t.columns.flatMap(({ field: e, sample: t }) => e && t ? e : [])
			}, r)
		]
	});
}
function $({ job: e, invalid: t }) {
	let [n, r] = [e.progress.value, e.rows.value.length];
	return n === null ? c("section", { children: [t > 0 && c("label", {
		class: "import-skip",
		children: [c("input", {
			type: "checkbox",
			checked: e.skipsInvalid.value,
			onChange: (t) => e.skipsInvalid.value = t.currentTarget.checked
		}), O("skip", { count: t })]
	}), c("div", {
		class: "import-pages",
		children: [c(s, {
			primary: !0,
			disabled: r === 0 || e.isBlocked.value || e.isReading.value,
			onClick: () => e.apply(),
			children: O("apply", { count: r })
		}), e.isBlocked.value && c("span", {
			class: "soft",
			children: O("skip.needed")
		})]
	})] }) : c("section", { children: [c("progress", {
		"aria-labelledby": "import-progress",
		max: r,
		...e.kind === "contacts" ? { value: n } : {}
	}), c("p", {
		id: "import-progress",
		role: "status",
		children: e.isRetrying.value ? O("progress.retrying") : O("progress", {
			done: n,
			count: r
		})
	})] });
}
function ee({ job: e, result: t }) {
	let { imported: n, version: r, passwords: i, rejected: a } = t, o = l(null);
	return S(() => o.current?.focus(), []), c("section", { children: [
		c("h2", {
			ref: o,
			tabIndex: -1,
			children: O("done", { count: n })
		}),
		r !== void 0 && c("p", { children: O("done.version", { version: String(r) }) }),
		i.length > 0 && c(T, {
			kind: "warning",
			children: O("done.passwords", { count: i.length })
		}),
		a.length > 0 && c("h3", { children: O("done.rejected") }),
		a.length > 0 && c(K, {
			rows: a,
			order: [],
			label: O("done.rejected")
		}),
		c("div", {
			class: "admin-toolbar",
			children: [i.length > 0 && c(s, {
				primary: !0,
				icon: m,
				onClick: () => {
					v(i), e.hasSavedPasswords.value = !0;
				},
				children: O("done.download")
			}), c(s, {
				disabled: e.isUnfinished.value,
				onClick: () => J.value = new H(e.kind),
				children: O("again")
			})]
		})
	] });
}
export { X as default };
