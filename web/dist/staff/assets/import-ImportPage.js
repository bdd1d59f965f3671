import { Ar as e, At as t, Br as n, Er as r, Ir as i, Jn as a, Mn as o, Mr as s, Q as c, Rn as l, Sr as u, Vr as d, Xn as f, Zn as p, a as m, br as h, fn as g, ft as _, ir as v, it as y, jr as b, o as x, pt as S, tr as C, xr as w } from "./shared.js";
import { k as T, lt as E, w as D } from "./words.js";
import { t as O } from "./Notice.js";
import { t as k } from "./Sheet.js";
import "./NewEntry.js";
// src/admin/import/i18n/en.ts
var A = {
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
}, j = w(A, { de: () => h(() => import("./import-de.js"), [], import.meta.url) }), M = (e) => e in A;
function N(e) {
	let t = e.indexOf(".") + 1, n = `field.${t ? e.slice(0, t) : e}`;
	return M(n) ? j(n, { name: e.slice(t) }) : e;
}
// src/admin/import/templates.ts
var P = {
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
}, F = (e) => !(D.value && /^units?$/.test(e)), I = [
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
], L = [
	"temporary",
	"single_sign_on",
	"reset"
];
function R({ job: e, preview: t }) {
	let n = e.choices.value, r = L.filter((e) => e !== "single_sign_on" || t.single_sign_on), i = t.sheet === void 0, a = t.separator === "	" ? j("format.tab") : `"${t.separator}"`;
	return g("section", {
		"aria-labelledby": "import-format",
		children: [
			g("h2", {
				id: "import-format",
				children: j("format")
			}),
			g("p", {
				class: "soft",
				children: j(i ? "format.found" : "format.header", {
					row: t.header_row,
					separator: a
				})
			}),
			g("div", {
				class: "admin-toolbar",
				children: [
					i && g(S, {
						label: j("encoding"),
						choices: I.map(([e, t]) => ({
							value: e,
							label: t
						})),
						value: e.isReading.value ? n.encoding ?? t.encoding : t.encoding,
						onChange: (t) => e.choose({ encoding: t.currentTarget.value })
					}),
					e.kind !== "responses" && t.units.length > 1 && g(S, {
						label: j("unit"),
						choices: t.units.map((e) => ({
							value: e,
							label: e
						})),
						value: n.unit ?? t.unit,
						onChange: (t) => e.choose({ unit: t.currentTarget.value })
					}),
					e.kind === "agents" && g(S, {
						label: j("passwords"),
						choices: r.map((e) => ({
							value: e,
							label: j(`passwords.${e}`)
						})),
						value: n.passwords,
						onChange: (t) => e.choose({ passwords: t.currentTarget.value })
					})
				]
			}),
			i && t.samples.length > 0 && g(O, {
				kind: t.encoding_guessed ? "warning" : "info",
				children: [t.encoding_guessed && g("p", { children: j("encoding.guessed") }), g("p", { children: [
					j("encoding.samples"),
					" ",
					g("b", { children: t.samples.map(u).join(" · ") })
				] })]
			})
		]
	});
}
function z({ header: e, field: t }, { fields: n, columns: r }) {
	let i = [...e.replace(/^attribute?[.:]/i, "")].slice(0, 64).join("").trim(), a = (e) => {
		if (e === "attribute.") return i;
		if (e === "email." || e === "phone.") {
			let n = r.map((t) => t.field?.startsWith(e) ? Number(t.field.slice(e.length)) : 1);
			return t?.startsWith(e) ? "" : String(Math.max(...n) + 1);
		}
		let n = i.toLowerCase();
		return (e === "text." ? /^[a-z]{2,3}(-[a-z0-9]+)*$/ : /^[a-z0-9-]+$/).test(n) ? n : "";
	}, o = n.filter(F).map((e) => e.endsWith(".") ? a(e) && e + a(e) : e);
	return [...new Set([...o, t ?? ""])].filter(Boolean);
}
function B({ job: e, preview: t }) {
	let { columns: n } = e.choices.value, r = t.columns.some(({ sample: e }) => e), i = t.columns.filter(({ sample: e }) => e || !r || t.errors.length > 0), a = i.filter(({ field: e }) => !e).length;
	return g("section", {
		"aria-labelledby": "import-columns",
		children: [
			g("h2", {
				id: "import-columns",
				children: j("columns")
			}),
			a > 0 && g(O, {
				kind: "warning",
				children: j("columns.ignored", { count: a })
			}),
			g("table", {
				class: "admin-table import-columns",
				children: [g("thead", { children: g("tr", { children: [
					g("th", {
						scope: "col",
						children: j("column")
					}),
					g("th", {
						scope: "col",
						children: j("column.header")
					}),
					g("th", {
						scope: "col",
						children: j("column.sample")
					}),
					g("th", {
						scope: "col",
						children: j("column.field")
					})
				] }) }), g("tbody", { children: i.map((r) => g("tr", { children: [
					g("th", {
						scope: "row",
						children: r.letter
					}),
					g("td", { children: u(r.header) }),
					g("td", {
						class: "soft",
						children: u(r.sample)
					}),
					g("td", { children: g("select", {
						class: "field",
						"aria-label": j("column.fieldOf", { letter: r.letter }),
						value: n[r.letter] ?? r.field ?? "",
						onChange: (t) => e.choose({ columns: {
							...n,
							[r.letter]: t.currentTarget.value
						} }),
						children: [g("option", {
							value: "",
							children: j("column.ignore")
						}), z(r, t).map((e) => g("option", {
							value: e,
							children: N(e)
						}, e))]
					}) })
				] }, r.letter)) })]
			})
		]
	});
}
// src/admin/import/job.ts
var V = [
	"agents",
	"contacts",
	"responses"
], H = 10 << 20, U = 500, W = 3e5, G = class {
	constructor(t) {
		this.choices = s({
			passwords: "temporary",
			columns: {}
		}), this.preview = s(null), this.sheets = s([]), this.isReading = s(!1), this.skipsInvalid = s(!1), this.error = s(""), this.progress = s(null), this.isRetrying = s(!1), this.result = s(null), this.hasSavedPasswords = s(!1), this.rows = e(() => this.preview.value?.rows.filter(({ status: e }) => e === "new" || e === "changed") ?? []), this.isBlocked = e(() => (this.preview.value?.counts.invalid ?? 0) > 0 && !this.skipsInvalid.value), this.isUnfinished = e(() => this.progress.value !== null || !!this.result.value?.passwords.length && !this.hasSavedPasswords.value), this.file = null, this.generation = 0, this.key = C(), this.kind = t;
	}
	async open(e) {
		this.generation += 1, this.preview.value = null, this.sheets.value = [], this.isReading.value = !1, this.choices.value = {
			passwords: this.choices.peek().passwords,
			columns: {}
		};
		let t = e.size > H, n = t ? null : await e.arrayBuffer().catch(() => null);
		if (this.file = n && new Blob([n], { type: "application/octet-stream" }), this.file) return this.read();
		this.error.value = j(t ? "file.tooLarge" : "file.unreadable");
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
		let { columns: r, ...i } = this.choices.peek(), o = Object.entries(r).map(([e, t]) => [`column.${e}`, t || " "]), s = {
			...i,
			...Object.fromEntries(o)
		};
		this.isReading.value = !0, this.error.value = "";
		let c = {
			token: l.peek()?.token ?? "",
			path: { kind: t },
			query: s,
			file: n,
			timeoutMs: W
		}, u = await a("POST /v1/admin/import/{kind}/preview", c).catch((t) => (e === this.generation && (this.error.value = q(t)), null));
		e === this.generation && (this.preview.value = u ? K(t, u) : null, u && (this.sheets.value = this.preview.value?.sheets ?? []), this.isReading.value = !1, this.skipsInvalid.value = !1, this.key = C());
	}
	async apply() {
		let e = this.preview.peek();
		if (e && this.progress.peek() === null) {
			this.error.value = "";
			try {
				let t = await this.send(e.version);
				this.result.value = t, this.kind === "agents" && t.version && T(t.version);
			} catch (e) {
				let t = e instanceof f && e.code === "version_conflict";
				t && await this.read(), this.error.value = t ? j("outdated") : q(e);
			} finally {
				this.progress.value = null, this.isRetrying.value = !1;
			}
		}
	}
	async send(e) {
		let t = this.rows.peek().map(({ row: e, values: t }) => ({
			row: e,
			values: t
		})), n = this.kind === "contacts" ? U : t.length, r = {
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
				timeoutMs: W
			}, s = await p(() => o("POST /v1/admin/import/{kind}/apply", a), () => this.isRetrying.value = !0);
			this.isRetrying.value = !1, r = {
				...s,
				imported: r.imported + s.imported,
				rejected: [...r.rejected, ...s.rejected]
			};
		}
		return r;
	}
};
function K(e, t) {
	if (e !== "agents") return t;
	let n = t.rows.map((e) => e.status === "new" ? {
		...e,
		values: {
			capacity: "3",
			...e.values
		}
	} : e);
	return {
		...t,
		rows: n
	};
}
var q = (e) => e instanceof f && !e.retryable && e.status !== 401 ? y(e.message) : c(e), J = 50;
function Y({ column: e, field: t, cause: n, value: r, message: i }) {
	let a = t ? N(t) : "";
	return `${e ? j(a ? "problem.column" : "problem.letter", {
		letter: e,
		field: a
	}) : a && `${a}:`} ${j(`cause.${n}`, {
		value: r,
		message: v(y(i))
	})}`.trim();
}
function X({ rows: e, order: t, label: n }) {
	let i = r(0), a = Math.min(i.value, Math.max(0, Math.ceil(e.length / J) - 1)) * J, o = e.slice(a, a + J), s = [...new Set([...t, ...o.flatMap(({ values: e }) => Object.keys(e)).filter(F)])], c = (e) => i.value = Math.max(0, a / J + e);
	return e.length === 0 ? g("p", {
		class: "soft",
		children: j("preview.empty")
	}) : g(d, { children: [g("section", {
		class: "import-rows",
		tabIndex: 0,
		"aria-label": n,
		children: g("table", {
			class: "admin-table",
			children: [g("thead", { children: g("tr", { children: [
				g("th", {
					scope: "col",
					children: j("row")
				}),
				g("th", {
					scope: "col",
					children: j("status")
				}),
				s.map((e) => g("th", {
					scope: "col",
					children: N(e)
				}, e))
			] }) }), g("tbody", { children: o.map(({ row: e, status: t, values: n, changed: r, problems: i }) => g("tr", {
				class: t,
				children: [
					g("th", {
						scope: "row",
						children: e
					}),
					g("td", {
						class: "import-status",
						children: [
							g("b", { children: j(`status.${t}`) }),
							t === "changed" && g("p", {
								class: "soft",
								children: j("changes", { fields: r.map(N).join(", ") })
							}),
							i.map((e) => g("p", { children: Y(e) }, Y(e)))
						]
					}),
					s.map((e) => g("td", { children: g("bdi", { children: /^(email|phone|mobile)/.test(e) ? n[e]?.replaceAll(" ::: ", ", ") : n[e] }) }, e))
				]
			}, e)) })]
		})
	}), e.length > J && g("div", {
		class: "import-pages",
		children: [
			g(_, {
				small: !0,
				"aria-disabled": a === 0,
				onClick: () => c(-1),
				children: j("pages.previous")
			}),
			g("span", {
				role: "status",
				children: j("pages.position", {
					from: a + 1,
					to: a + o.length,
					count: e.length
				})
			}),
			g(_, {
				small: !0,
				"aria-disabled": a + J >= e.length,
				onClick: () => c(1),
				children: j("pages.next")
			})
		]
	})] });
}
// src/admin/import/ImportPage.tsx
var Z = [
	"new",
	"changed",
	"unchanged",
	"invalid"
], Q = s(new G("agents")), $ = l.peek()?.agent;
b(() => {
	let e = l.value?.agent ?? $;
	e !== $ && (Q.value = new G("agents")), $ = e;
}), addEventListener("beforeunload", (e) => Q.peek().isUnfinished.peek() && e.preventDefault());
function ee() {
	let e = Q.value, [t, n] = [e.preview.value, e.result.value];
	return g(k, {
		title: E("page.import"),
		class: "import",
		children: n ? g(ie, {
			job: e,
			result: n
		}) : g(d, { children: [
			g("fieldset", {
				disabled: e.progress.value !== null,
				children: [
					g(te, { job: e }),
					t && g(R, {
						job: e,
						preview: t
					}),
					t && g(B, {
						job: e,
						preview: t
					})
				]
			}),
			t && g(ne, {
				job: e,
				preview: t
			}),
			e.error.value && g(O, {
				kind: "error",
				children: e.error.value
			}),
			t && t.errors.length === 0 && g(re, {
				job: e,
				invalid: t.counts.invalid
			})
		] })
	});
}
function te({ job: e }) {
	let n = Object.fromEntries(Object.entries(P[e.kind]).filter(([e]) => F(e))), r = e.preview.value?.counts;
	return g("section", { children: [
		g("p", { children: j("intro") }),
		g("div", {
			class: "admin-toolbar",
			children: [
				g(S, {
					label: j("kind"),
					choices: V.map((e) => ({
						value: e,
						label: j(`kind.${e}`)
					})),
					value: e.kind,
					onChange: (e) => Q.value = new G(e.currentTarget.value)
				}),
				g(S, {
					type: "file",
					label: j("file"),
					hint: j("file.hint"),
					onClick: (e) => e.currentTarget.value = "",
					onChange: ({ currentTarget: { files: t } }) => t?.[0] && e.open(t[0])
				}, e.kind),
				e.sheets.value.length > 1 && g(S, {
					label: j("sheet"),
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
				g(_, {
					icon: t,
					onClick: () => m(`${e.kind}.csv`, [Object.keys(n).map(N), Object.values(n)]),
					children: j("template")
				})
			]
		}),
		g("p", {
			role: "status",
			class: "import-counts",
			children: e.isReading.value ? j("reading") : r && j("counts", r)
		})
	] });
}
function ne({ job: e, preview: t }) {
	let n = r(null), i = n.value ?? (t.counts.invalid > 0 ? "invalid" : "");
	return g("section", {
		"aria-labelledby": "import-preview",
		"aria-busy": e.isReading.value,
		children: [
			g("h2", {
				id: "import-preview",
				children: j("preview")
			}),
			t.errors.map((e) => g(O, {
				kind: "error",
				children: v(y(e))
			}, e)),
			t.warnings.map((e) => g(O, {
				kind: "warning",
				children: v(y(e))
			}, e)),
			g("div", {
				class: "admin-toolbar",
				children: g(S, {
					label: j("show"),
					emptyLabel: `${j("show.all")} (${t.rows.length})`,
					choices: Z.map((e) => ({
						value: e,
						label: `${j(`status.${e}`)} (${t.counts[e]})`
					})),
					value: i,
					onChange: (e) => n.value = e.currentTarget.value
				})
			}),
			g(X, {
				label: j(`kind.${e.kind}`),
				rows: i ? t.rows.filter(({ status: e }) => e === i) : t.rows,
				order: t.columns.flatMap(({ field: e, sample: t }) => e && t ? e : [])
			}, i)
		]
	});
}
function re({ job: e, invalid: t }) {
	let [n, r] = [e.progress.value, e.rows.value.length];
	return n === null ? g("section", { children: [t > 0 && g("label", {
		class: "import-skip",
		children: [g("input", {
			type: "checkbox",
			checked: e.skipsInvalid.value,
			onChange: (t) => e.skipsInvalid.value = t.currentTarget.checked
		}), j("skip", { count: t })]
	}), g("div", {
		class: "import-pages",
		children: [g(_, {
			primary: !0,
			disabled: r === 0 || e.isBlocked.value || e.isReading.value,
			onClick: () => e.apply(),
			children: j("apply", { count: r })
		}), e.isBlocked.value && g("span", {
			class: "soft",
			children: j("skip.needed")
		})]
	})] }) : g("section", { children: [g("progress", {
		"aria-labelledby": "import-progress",
		max: r,
		...e.kind === "contacts" ? { value: n } : {}
	}), g("p", {
		id: "import-progress",
		role: "status",
		children: e.isRetrying.value ? j("progress.retrying") : j("progress", {
			done: n,
			count: r
		})
	})] });
}
function ie({ job: e, result: r }) {
	let { imported: a, version: o, passwords: s, rejected: c } = r, l = i(null);
	return n(() => l.current?.focus(), []), g("section", { children: [
		g("h2", {
			ref: l,
			tabIndex: -1,
			children: j("done", { count: a })
		}),
		o !== void 0 && g("p", { children: j("done.version", { version: String(o) }) }),
		s.length > 0 && g(O, {
			kind: "warning",
			children: j("done.passwords", { count: s.length })
		}),
		c.length > 0 && g("h3", { children: j("done.rejected") }),
		c.length > 0 && g(X, {
			rows: c,
			order: [],
			label: j("done.rejected")
		}),
		g("div", {
			class: "admin-toolbar",
			children: [s.length > 0 && g(_, {
				primary: !0,
				icon: t,
				onClick: () => {
					x(s), e.hasSavedPasswords.value = !0;
				},
				children: j("done.download")
			}), g(_, {
				disabled: e.isUnfinished.value,
				onClick: () => Q.value = new G(e.kind),
				children: j("again")
			})]
		})
	] });
}
export { ee as default };
