import { $ as e, $t as t, Cr as n, Mn as r, Nn as i, P as a, Pn as o, Rn as s, _t as c, a as l, ar as u, et as d, hr as f, ir as p, lr as m, mr as h, o as g, or as _, pr as v, vn as y, wn as b, wr as x, yr as S } from "./shared.js";
import { J as C, l as w } from "./center.js";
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
}, O = u(D, { de: () => p(() => import("./import-de.js"), [], import.meta.url) }), k = (e) => e in D;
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
}, M = (e) => !(w.value && /^units?$/.test(e)), N = [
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
function F({ job: e, preview: n }) {
	let r = e.choices.value, i = P.filter((e) => e !== "single_sign_on" || n.single_sign_on), a = n.sheet === void 0, o = n.separator === "	" ? O("format.tab") : `"${n.separator}"`;
	return t("section", {
		"aria-labelledby": "import-format",
		children: [
			t("h2", {
				id: "import-format",
				children: O("format")
			}),
			t("p", {
				class: "soft",
				children: O(a ? "format.found" : "format.header", {
					row: n.header_row,
					separator: o
				})
			}),
			t("div", {
				class: "admin-toolbar",
				children: [
					a && t(d, {
						label: O("encoding"),
						choices: N.map(([e, t]) => ({
							value: e,
							label: t
						})),
						value: e.isReading.value ? r.encoding ?? n.encoding : n.encoding,
						onChange: (t) => e.choose({ encoding: t.currentTarget.value })
					}),
					e.kind !== "responses" && n.units.length > 1 && t(d, {
						label: O("unit"),
						choices: n.units.map((e) => ({
							value: e,
							label: e
						})),
						value: r.unit ?? n.unit,
						onChange: (t) => e.choose({ unit: t.currentTarget.value })
					}),
					e.kind === "agents" && t(d, {
						label: O("passwords"),
						choices: i.map((e) => ({
							value: e,
							label: O(`passwords.${e}`)
						})),
						value: r.passwords,
						onChange: (t) => e.choose({ passwords: t.currentTarget.value })
					})
				]
			}),
			a && n.samples.length > 0 && t(T, {
				kind: n.encoding_guessed ? "warning" : "info",
				children: [n.encoding_guessed && t("p", { children: O("encoding.guessed") }), t("p", { children: [
					O("encoding.samples"),
					" ",
					t("b", { children: n.samples.map(_).join(" · ") })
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
function L({ job: e, preview: n }) {
	let { columns: r } = e.choices.value, i = n.columns.some(({ sample: e }) => e), a = n.columns.filter(({ sample: e }) => e || !i || n.errors.length > 0), o = a.filter(({ field: e }) => !e).length;
	return t("section", {
		"aria-labelledby": "import-columns",
		children: [
			t("h2", {
				id: "import-columns",
				children: O("columns")
			}),
			o > 0 && t(T, {
				kind: "warning",
				children: O("columns.ignored", { count: o })
			}),
			t("table", {
				class: "admin-table import-columns",
				children: [t("thead", { children: t("tr", { children: [
					t("th", {
						scope: "col",
						children: O("column")
					}),
					t("th", {
						scope: "col",
						children: O("column.header")
					}),
					t("th", {
						scope: "col",
						children: O("column.sample")
					}),
					t("th", {
						scope: "col",
						children: O("column.field")
					})
				] }) }), t("tbody", { children: a.map((i) => t("tr", { children: [
					t("th", {
						scope: "row",
						children: i.letter
					}),
					t("td", { children: _(i.header) }),
					t("td", {
						class: "soft",
						children: _(i.sample)
					}),
					t("td", { children: t("select", {
						class: "field",
						"aria-label": O("column.fieldOf", { letter: i.letter }),
						value: r[i.letter] ?? i.field ?? "",
						onChange: (t) => e.choose({ columns: {
							...r,
							[i.letter]: t.currentTarget.value
						} }),
						children: [t("option", {
							value: "",
							children: O("column.ignore")
						}), I(i, n).map((e) => t("option", {
							value: e,
							children: A(e)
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
		this.choices = f({
			passwords: "temporary",
			columns: {}
		}), this.preview = f(null), this.sheets = f([]), this.isReading = f(!1), this.skipsInvalid = f(!1), this.error = f(""), this.progress = f(null), this.isRetrying = f(!1), this.result = f(null), this.hasSavedPasswords = f(!1), this.rows = v(() => this.preview.value?.rows.filter(({ status: e }) => e === "new" || e === "changed") ?? []), this.isBlocked = v(() => (this.preview.value?.counts.invalid ?? 0) > 0 && !this.skipsInvalid.value), this.isUnfinished = v(() => this.progress.value !== null || !!this.result.value?.passwords.length && !this.hasSavedPasswords.value), this.file = null, this.generation = 0, this.key = s(), this.kind = e;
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
		let { generation: e, kind: t, file: n } = this;
		if (!n) return;
		let { columns: r, ...a } = this.choices.peek(), o = Object.entries(r).map(([e, t]) => [`column.${e}`, t || " "]), c = {
			...a,
			...Object.fromEntries(o)
		};
		this.isReading.value = !0, this.error.value = "";
		let l = {
			token: b.peek()?.token ?? "",
			path: { kind: t },
			query: c,
			file: n,
			timeoutMs: V
		}, u = await i("POST /v1/admin/import/{kind}/preview", l).catch((t) => (e === this.generation && (this.error.value = U(t)), null));
		e === this.generation && (this.preview.value = u, u && (this.sheets.value = this.preview.value?.sheets ?? []), this.isReading.value = !1, this.skipsInvalid.value = !1, this.key = s());
	}
	async apply() {
		let e = this.preview.peek();
		if (e && this.progress.peek() === null) {
			this.error.value = "";
			try {
				this.result.value = await this.send(e.version);
			} catch (e) {
				let t = e instanceof r && e.code === "version_conflict";
				t && await this.read(), this.error.value = t ? O("outdated") : U(e);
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
			}, s = await o(() => y("POST /v1/admin/import/{kind}/apply", a), () => this.isRetrying.value = !0);
			this.isRetrying.value = !1, r = {
				...s,
				imported: r.imported + s.imported,
				rejected: [...r.rejected, ...s.rejected]
			};
		}
		return r;
	}
}, U = (e) => e instanceof r && !e.retryable && e.status !== 401 ? e.message : a(e), W = 50;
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
function K({ rows: n, order: r, label: i }) {
	let a = m(0), o = Math.min(a.value, Math.max(0, Math.ceil(n.length / W) - 1)) * W, s = n.slice(o, o + W), c = [...new Set([...r, ...s.flatMap(({ values: e }) => Object.keys(e)).filter(M)])], l = (e) => a.value = Math.max(0, o / W + e);
	return n.length === 0 ? t("p", {
		class: "soft",
		children: O("preview.empty")
	}) : t(x, { children: [t("section", {
		class: "import-rows",
		tabIndex: 0,
		"aria-label": i,
		children: t("table", {
			class: "admin-table",
			children: [t("thead", { children: t("tr", { children: [
				t("th", {
					scope: "col",
					children: O("row")
				}),
				t("th", {
					scope: "col",
					children: O("status")
				}),
				c.map((e) => t("th", {
					scope: "col",
					children: A(e)
				}, e))
			] }) }), t("tbody", { children: s.map(({ row: e, status: n, values: r, changed: i, problems: a }) => t("tr", {
				class: n,
				children: [
					t("th", {
						scope: "row",
						children: e
					}),
					t("td", {
						class: "import-status",
						children: [
							t("b", { children: O(`status.${n}`) }),
							n === "changed" && t("p", {
								class: "soft",
								children: O("changes", { fields: i.map(A).join(", ") })
							}),
							a.map((e) => t("p", { children: G(e) }, G(e)))
						]
					}),
					c.map((e) => t("td", { children: t("bdi", { children: /^(email|phone|mobile)/.test(e) ? r[e]?.replaceAll(" ::: ", ", ") : r[e] }) }, e))
				]
			}, e)) })]
		})
	}), n.length > W && t("div", {
		class: "import-pages",
		children: [
			t(e, {
				small: !0,
				"aria-disabled": o === 0,
				onClick: () => l(-1),
				children: O("pages.previous")
			}),
			t("span", {
				role: "status",
				children: O("pages.position", {
					from: o + 1,
					to: o + s.length,
					count: n.length
				})
			}),
			t(e, {
				small: !0,
				"aria-disabled": o + W >= n.length,
				onClick: () => l(1),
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
], J = f(new H("agents")), Y = b.peek()?.agent;
h(() => {
	let e = b.value?.agent ?? Y;
	e !== Y && (J.value = new H("agents")), Y = e;
}), addEventListener("beforeunload", (e) => J.peek().isUnfinished.peek() && e.preventDefault());
function X() {
	let e = J.value, [n, r] = [e.preview.value, e.result.value];
	return t(E, {
		title: C("page.import"),
		class: "import",
		children: r ? t(ee, {
			job: e,
			result: r
		}) : t(x, { children: [
			t("fieldset", {
				disabled: e.progress.value !== null,
				children: [
					t(Z, { job: e }),
					n && t(F, {
						job: e,
						preview: n
					}),
					n && t(L, {
						job: e,
						preview: n
					})
				]
			}),
			n && t(Q, {
				job: e,
				preview: n
			}),
			e.error.value && t(T, {
				kind: "error",
				children: e.error.value
			}),
			n && n.errors.length === 0 && t($, {
				job: e,
				invalid: n.counts.invalid
			})
		] })
	});
}
function Z({ job: n }) {
	let r = Object.fromEntries(Object.entries(j[n.kind]).filter(([e]) => M(e))), i = n.preview.value?.counts;
	return t("section", { children: [
		t("p", { children: O("intro") }),
		t("div", {
			class: "admin-toolbar",
			children: [
				t(d, {
					label: O("kind"),
					choices: R.map((e) => ({
						value: e,
						label: O(`kind.${e}`)
					})),
					value: n.kind,
					onChange: (e) => J.value = new H(e.currentTarget.value)
				}),
				t(d, {
					type: "file",
					label: O("file"),
					hint: O("file.hint"),
					onClick: (e) => e.currentTarget.value = "",
					onChange: ({ currentTarget: { files: e } }) => e?.[0] && n.open(e[0])
				}, n.kind),
				n.sheets.value.length > 1 && t(d, {
					label: O("sheet"),
					choices: n.sheets.value.map((e) => ({
						value: e,
						label: e
					})),
					value: n.choices.value.sheet ?? n.preview.value?.sheet ?? "",
					onChange: (e) => n.choose({
						sheet: e.currentTarget.value,
						columns: {}
					})
				}),
				t(e, {
					icon: c,
					onClick: () => l(`${n.kind}.csv`, [Object.keys(r).map(A), Object.values(r)]),
					children: O("template")
				})
			]
		}),
		t("p", {
			role: "status",
			class: "import-counts",
			children: n.isReading.value ? O("reading") : i && O("counts", i)
		})
	] });
}
function Q({ job: e, preview: n }) {
	let r = m(null), i = r.value ?? (n.counts.invalid > 0 ? "invalid" : "");
	return t("section", {
		"aria-labelledby": "import-preview",
		"aria-busy": e.isReading.value,
		children: [
			t("h2", {
				id: "import-preview",
				children: O("preview")
			}),
			n.errors.map((e) => t(T, {
				kind: "error",
				children: e
			}, e)),
			n.warnings.map((e) => t(T, {
				kind: "warning",
				children: e
			}, e)),
			t("div", {
				class: "admin-toolbar",
				children: t(d, {
					label: O("show"),
					emptyLabel: `${O("show.all")} (${n.rows.length})`,
					choices: q.map((e) => ({
						value: e,
						label: `${O(`status.${e}`)} (${n.counts[e]})`
					})),
					value: i,
					onChange: (e) => r.value = e.currentTarget.value
				})
			}),
			t(K, {
				label: O(`kind.${e.kind}`),
				rows: i ? n.rows.filter(({ status: e }) => e === i) : n.rows,
				order: n.columns.flatMap(({ field: e, sample: t }) => e && t ? e : [])
			}, i)
		]
	});
}
function $({ job: n, invalid: r }) {
	let [i, a] = [n.progress.value, n.rows.value.length];
	return i === null ? t("section", { children: [r > 0 && t("label", {
		class: "import-skip",
		children: [t("input", {
			type: "checkbox",
			checked: n.skipsInvalid.value,
			onChange: (e) => n.skipsInvalid.value = e.currentTarget.checked
		}), O("skip", { count: r })]
	}), t("div", {
		class: "import-pages",
		children: [t(e, {
			primary: !0,
			disabled: a === 0 || n.isBlocked.value || n.isReading.value,
			onClick: () => n.apply(),
			children: O("apply", { count: a })
		}), n.isBlocked.value && t("span", {
			class: "soft",
			children: O("skip.needed")
		})]
	})] }) : t("section", { children: [t("progress", {
		"aria-labelledby": "import-progress",
		max: a,
		...n.kind === "contacts" ? { value: i } : {}
	}), t("p", {
		id: "import-progress",
		role: "status",
		children: n.isRetrying.value ? O("progress.retrying") : O("progress", {
			done: i,
			count: a
		})
	})] });
}
function ee({ job: r, result: i }) {
	let { imported: a, version: o, passwords: s, rejected: l } = i, u = S(null);
	return n(() => u.current?.focus(), []), t("section", { children: [
		t("h2", {
			ref: u,
			tabIndex: -1,
			children: O("done", { count: a })
		}),
		o !== void 0 && t("p", { children: O("done.version", { version: String(o) }) }),
		s.length > 0 && t(T, {
			kind: "warning",
			children: O("done.passwords", { count: s.length })
		}),
		l.length > 0 && t("h3", { children: O("done.rejected") }),
		l.length > 0 && t(K, {
			rows: l,
			order: [],
			label: O("done.rejected")
		}),
		t("div", {
			class: "admin-toolbar",
			children: [s.length > 0 && t(e, {
				primary: !0,
				icon: c,
				onClick: () => {
					g(s), r.hasSavedPasswords.value = !0;
				},
				children: O("done.download")
			}), t(e, {
				disabled: r.isUnfinished.value,
				onClick: () => J.value = new H(r.kind),
				children: O("again")
			})]
		})
	] });
}
export { X as default };
