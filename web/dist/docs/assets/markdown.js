// \0@oxc-project+runtime@0.163.0/helpers/esm/typeof.js
function e(t) {
	"@babel/helpers - typeof";
	return e = typeof Symbol == "function" && typeof Symbol.iterator == "symbol" ? function(e) {
		return typeof e;
	} : function(e) {
		return e && typeof Symbol == "function" && e.constructor === Symbol && e !== Symbol.prototype ? "symbol" : typeof e;
	}, e(t);
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/toPrimitive.js
function t(t, n) {
	if (e(t) != "object" || !t) return t;
	var r;
	if (typeof Symbol < "u" && (r = t[Symbol.toPrimitive]) !== void 0) {
		var i = r.call(t, n || "default");
		if (e(i) != "object") return i;
		throw TypeError("@@toPrimitive must return a primitive value.");
	}
	return (n === "string" ? String : Number)(t);
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/defineProperty.js
function n(n, r, i) {
	return (r = function(n) {
		var r = t(n, "string");
		return e(r) == "symbol" ? r : r + "";
	}(r)) in n ? Object.defineProperty(n, r, {
		value: i,
		enumerable: !0,
		configurable: !0,
		writable: !0
	}) : n[r] = i, n;
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/checkPrivateRedeclaration.js
function r(e, t) {
	if (t.has(e)) throw TypeError("Cannot initialize the same private elements twice on an object");
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/classPrivateMethodInitSpec.js
function i(e, t) {
	r(e, t), t.add(e);
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/assertClassBrand.js
function a(e, t, n) {
	if (typeof e == "function" ? e === t : e.has(t)) return arguments.length < 3 ? t : n;
	throw TypeError("Private element is not present on this object");
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/classPrivateFieldInitSpec.js
function o(e, t, n) {
	r(e, t), t.set(e, n);
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/classPrivateFieldGet2.js
function s(e, t) {
	return e.get(a(e, t));
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/classPrivateFieldSet2.js
function c(e, t, n) {
	return e.set(a(e, t), n), n;
}
// node_modules/marked/lib/marked.esm.js
var l, u, d, f;
function p() {
	return {
		async: !1,
		breaks: !1,
		extensions: null,
		gfm: !0,
		hooks: null,
		pedantic: !1,
		renderer: null,
		silent: !1,
		tokenizer: null,
		walkTokens: null
	};
}
var m = p();
function h(e) {
	m = e;
}
var g = { exec: () => null };
function _(e) {
	let t = [];
	return (n) => {
		let r = Math.max(0, Math.min(3, n - 1)), i = t[r];
		return i || (i = e(r), t[r] = i), i;
	};
}
function v(e, t = "") {
	let n = typeof e == "string" ? e : e.source, r = {
		replace: (e, t) => {
			let i = typeof t == "string" ? t : t.source;
			return i = i.replace(x.caret, "$1"), n = n.replace(e, i), r;
		},
		getRegex: () => new RegExp(n, t)
	};
	return r;
}
var y = ((e = "") => {
	try {
		return !!RegExp("(?<=1)(?<!1)" + e);
	} catch {
		return !1;
	}
})(), b = "^ *([^\\n ].*)\\n {0,3}((?:\\| *)?:?-+:? *(?:\\| *:?-+:? *)*(?:\\| *)?)", x = {
	codeRemoveIndent: /^(?: {0,3}\t| {1,4})/gm,
	listInterruptsParagraph: /^ {0,3}(?:[*+-]|0{0,8}1[.)])[ \t]+[^ \t\n]/,
	indentCodeCompensation: /^( {1,3})(?:`{3}|~{3})/,
	beginningSpace: /^[ \t]{1,3}/,
	endingHash: /#$/,
	startingSpaceChar: /^ /,
	endingSpaceChar: / $/,
	endingSpaceTabChar: /[ \t]$/,
	nonSpaceChar: /[^ ]/,
	newLineCharGlobal: /\n/g,
	tabCharGlobal: /\t/g,
	leadingSpaceTab: /^[ \t]+/,
	leadingSpaceTabGlobal: /^[ \t]+/gm,
	multipleSpaceGlobal: /\s+/g,
	multipleSpaceTabGlobal: /[ \t\r\n]+/g,
	blankLine: /^[ \t]*$/,
	doubleBlankLine: /\n[ \t]*\n[ \t]*$/,
	textIndentedContinuation: /^(?:\n(?: {4}| {0,3}\t)[ \t]*[^ \t\n][^\n]*)+/,
	blockquoteStart: /^ {0,3}>/,
	blockquoteSetextReplace: /\n {0,3}((?:=+|-+)[ \t]*)(?=\n|$)/g,
	blockquoteSetextReplace2: /^ {0,3}>[ \t]?/gm,
	blockquoteMarkerWhitespace: /^( {0,3}>)(\t[ \t]*)/gm,
	blockquoteFenceOpen: /^ {0,3}(`{3,}(?=[^`]*$)|~{3,})/,
	blockquoteFenceClose: /^ {0,3}(`{3,}|~{3,})[ \t]*$/,
	blockquoteListItemStart: /^ {0,3}(?:[*+-]|\d{1,9}[.)])(?:[ \t]|$)/,
	nestedBlockMarker: /^ {0,3}(?:(?:[*+-]|\d{1,9}[.)])(?: |$)|> ?)/,
	listSetextUnderline: /^ {0,3}(?:=+|-+)[ \t]*$/,
	setextContinuationIndent: /\n[ \t]+/g,
	listReplaceNesting: /^ {1,4}(?=( {4})*[^ ])/g,
	listIsTask: /^\[[ xX]\][ \t]+\S/,
	listReplaceTask: /^\[[ xX]\][ \t]+/,
	listTaskCheckbox: /\[[ xX]\]/,
	anyLine: /\n.*\n/,
	hrefBrackets: /^<(.*)>$/,
	tableHeader: RegExp(b + "(?:\\n|$)"),
	tableDelimiter: /[:|]/,
	tableContent: /[^ \t\r\n]/,
	tableAlignChars: /^\||\| *$/g,
	tableRowBlankLine: /\n[ \t]*$/,
	tableAlignRight: /^ *-+: *$/,
	tableAlignCenter: /^ *:-+: *$/,
	tableAlignLeft: /^ *:-+ *$/,
	startATag: /^<a /i,
	endATag: /^<\/a>/i,
	startPreScriptTag: /^<(pre|code|kbd|script)(\s|>)/i,
	endPreScriptTag: /^<\/(pre|code|kbd|script)(\s|>)/i,
	startAngleBracket: /^</,
	endAngleBracket: />$/,
	pedanticHrefTitle: /^([^'"]*[^\s])\s+(['"])(.*)\2/,
	unicodeAlphaNumeric: /[\p{L}\p{N}]/u,
	numericCharacterReference: /&#(?:(\d{1,7})|[Xx]([A-Fa-f0-9]{1,6}));/,
	numericCharacterReferenceOrAmpersand: /&#(?:(\d{1,7})|[Xx]([A-Fa-f0-9]{1,6}));|&(?!(#\d{1,7}|#[Xx][a-fA-F0-9]{1,6}|\w+);)/g,
	escapeTest: /[&<>"']/,
	escapeReplace: /[&<>"']/g,
	escapeTestNoEncode: /[<>"']|&(?!(#\d{1,7}|#[Xx][a-fA-F0-9]{1,6}|\w+);)/,
	escapeReplaceNoEncode: /[<>"']|&(?!(#\d{1,7}|#[Xx][a-fA-F0-9]{1,6}|\w+);)/g,
	caret: /(^|[^\[])\^/g,
	percentDecode: /%25/g,
	findPipe: /\|/g,
	splitPipe: / \|/,
	slashPipe: /\\\|/g,
	carriageReturn: /\r\n|\r/g,
	spaceLine: /^ +$/gm,
	notSpaceStart: /^\S*/,
	endingNewline: /\n$/,
	listItemRegex: (e) => RegExp(`^( {0,3}${e})((?:[	 ][^\\n]*)?(?:\\n|$))`),
	nextBulletRegex: _((e) => RegExp(`^ {0,${e}}(?:[*+-]|\\d{1,9}[.)])((?:[ 	][^\\n]*)?(?:\\n|$))`)),
	hrRegex: _((e) => RegExp(`^ {0,${e}}((?:-[ 	]*){3,}|(?:_[ 	]*){3,}|(?:\\*[ 	]*){3,})(?:\\n+|$)`)),
	fencesBeginRegex: _((e) => RegExp(`^ {0,${e}}(?:\`{3,}(?=[^\`\\n]*(?:\\n|$))|~~~)`)),
	headingBeginRegex: _((e) => RegExp(`^ {0,${e}}#{1,6}(?:[ \\t\\n]|$)`)),
	pedanticHeadingBeginRegex: _((e) => RegExp(`^ {0,${e}}#`)),
	htmlBeginRegex: _((e) => RegExp(`^ {0,${e}}(?:</?(?:${ie})(?:[ \\t]+|\\n|$|/?>)|<(?:(?:script|pre|style|textarea)(?:[\\s>]|$)|!--)|<\\?|<![A-Za-z]|<!\\[CDATA\\[)`, "i")),
	blockquoteBeginRegex: _((e) => RegExp(`^ {0,${e}}>`)),
	nestedContainerMarkers: /^(?: {0,3}(?:(?:[*+-]|\d{1,9}[.)])[ \t]+|>[ \t]?))+/,
	listTextInterrupt: /^(?:[><]|#{1,6}(?:[ \t]|$)|```|~~~|(?:[*+-]|\d{1,9}[.)])(?:[ \t]|$)|(?:=+|-+)[ \t]*$|(?:[-*_][ \t]*){3,}$)|\|/
}, ee = /^(?:[ \t]*(?:\n|$))+/, S = /^((?: {4}| {0,3}\t)[^\n]+(?:\n(?:[ \t]*(?:\n|$))*)?)+/, te = /^ {0,3}(`{3,}(?=[^`\n]*(?:\n|$))|~{3,})([^\n]*)(?:\n|$)(?:|([\s\S]*?)(?:\n|$))(?: {0,3}(?:(?=`)\1`*|(?=~)\1~*)[ \t]*(?=\n|$)|$)/, C = /^ {0,3}((?:-[\t ]*){3,}|(?:_[ \t]*){3,}|(?:\*[ \t]*){3,})(?:\n+|$)/, ne = /^ {0,3}(#{1,6})(?=[ \t\n]|$)(.*)(?:\n+|$)/, w = / {0,3}#{1,6}(?:[ \t\n]|$)/, re = / {0,3}(?:[*+-]|\d{1,9}[.)])/, ie = "address|article|aside|base|basefont|blockquote|body|caption|center|col|colgroup|dd|details|dialog|dir|div|dl|dt|fieldset|figcaption|figure|footer|form|frame|frameset|h[1-6]|head|header|hr|html|iframe|legend|li|link|main|menu|menuitem|meta|nav|noframes|ol|optgroup|option|p|param|search|section|summary|table|tbody|td|tfoot|th|thead|title|tr|track|ul", T = v(" {0,3}(?:</?(?:tag)(?:[ \\t]+|\\n|/?>)|<(?:(?:script|pre|style|textarea)(?:[\\s>]|$)|!--)|<\\?|<![A-Za-z]|<!\\[CDATA\\[)").replace("tag", ie).getRegex(), ae = /^(?!bull |blockCode|fences|blockquote|heading|html|table)((?:.|\n(?![ \t]*\n|listInterrupt|fences|blockquote|heading|hr|html|table))+?)\n {0,3}(=+|-+)[ \t]*(?:\n+|$)/, oe = (e, t = x.listInterruptsParagraph) => v(ae).replace("listInterrupt", t).replace(/bull/g, re).replace(/blockCode/g, /(?: {4}| {0,3}\t)/).replace(/fences/g, / {0,3}(?:`{3,}(?=[^`\n]*(?:\n|$))|~{3,})/).replace(/blockquote/g, / {0,3}>/).replace(/heading/g, e).replace(/hr/g, / {0,3}(?:(?:-[\t ]*){3,}|(?:_[ \t]*){3,}|(?:\*[ \t]*){3,})(?:\n+|$)/).replace(/\|table/g, "").replace(/html/g, T).getRegex(), se = oe(w), ce = v(ae).replace("listInterrupt", x.listInterruptsParagraph).replace(/bull/g, re).replace(/blockCode/g, /(?: {4}| {0,3}\t)/).replace(/fences/g, / {0,3}(?:`{3,}(?=[^`\n]*(?:\n|$))|~{3,})/).replace(/blockquote/g, / {0,3}>/).replace(/heading/g, w).replace(/hr/g, / {0,3}(?:(?:-[\t ]*){3,}|(?:_[ \t]*){3,}|(?:\*[ \t]*){3,})(?:\n+|$)/).replace(/table/g, / {0,3}\|?(?:[:\- ]*\|)+[\:\- ]*\n/).replace(/html/g, T).getRegex(), le = /^([^\n]+(?:\n(?!hr|heading|lheading|blockquote|fences|list|html|table|[ \t]+\n)[^\n]+)*)/, ue = /^[^\n]+/, de = /(?!\s*\])(?:\\[\s\S]|[^\[\]\\\n]|\n(?![ \t]*\n))+/, et = v(/^ {0,3}\[(label)\]: *(?:\n[ \t]*)?([^<\s][^\s]*|<(?:\\.|[^\n<>\\])*>)(?:(?: +(?:\n[ \t]*)?| *\n[ \t]*)(title))? *(?:\n+|$)/).replace("label", de).replace("title", /(?:"(?:\\[^\n]|\\(?=\n)|[^"\\\n]|\n(?![ \t]*\n))*"|'(?:\\[^\n]|\\(?=\n)|[^'\\\n]|\n(?![ \t]*\n))*'|\((?:\\[^\n]|\\(?=\n)|[^()\\\n]|\n(?![ \t]*\n))*\))/).getRegex(), tt = v(/^(bull)([ \t][^\n]*?)?(?:\n|$)/).replace(/bull/g, re).getRegex(), nt = /<!--(?:-?>|[\s\S]*?(?:-->|$))/, rt = v("^ {0,3}(?:<(script|pre|style|textarea)(?:[\\s>]|$)[\\s\\S]*?(?:</(?:script|pre|style|textarea)>[^\\n]*\\n*|$)|comment[^\\n]*(\\n+|$)|<(?=\\?)[\\s\\S]*?(?:\\?>[^\\n]*\\n*|$)|<![A-Z][\\s\\S]*?(?:>[^\\n]*\\n*|$)|<!\\[CDATA\\[[\\s\\S]*?(?:\\]\\]>[^\\n]*\\n*|$)|</?(tag)(?:[ \\t]+|\\n|/?>|$)[\\s\\S]*?(?:(?:\\n[ 	]*)+\\n|$)|<(?!(?:script|pre|style|textarea)(?![a-z0-9-]))([a-z][a-z0-9-]*)(?:attribute)*?[ \\t]*/?>(?=[ \\t]*(?:\\n|$))[\\s\\S]*?(?:(?:\\n[ 	]*)+\\n|$)|</[a-z][a-z0-9-]*[ \\t]*>(?=[ \\t]*(?:\\n|$))[\\s\\S]*?(?:(?:\\n[ 	]*)+\\n|$))", "i").replace("comment", nt).replace("tag", ie).replace("attribute", /[ \t]+[a-zA-Z:_][\w.:-]*(?:[ \t]*=[ \t]*"[^"\n]*"|[ \t]*=[ \t]*'[^'\n]*'|[ \t]*=[ \t]*[^\s"'=<>`]+)?/).getRegex(), it = (e, t = w) => v(le).replace("hr", C).replace("heading", t).replace("|lheading", "").replace("|table", "").replace("blockquote", " {0,3}>").replace("fences", " {0,3}(?:`{3,}(?=[^`\\n]*(?:\\n|$))|~~~)[^\\n]*(?:\\n|$)").replace("list", e).replace("html", T).getRegex(), at = it(x.listInterruptsParagraph), E = / {0,3}(?:[*+-]|\d{1,9}[.)])(?:[ \t]|\n|$)/, ot = it(E), st = / {0,3}> ?(?:(?!blank)(paragraph)|[^\n]*)(?:\n|$)/, ct = (e) => v(/^(first)(?:next)*/).replace("first", v(st).replace("blank", /[ \t]*(?:\n|$)| {4}/).getRegex()).replace("next", v(st).replace("blank", /[ \t]*(?:\n|$)/).getRegex()).replace(/paragraph/g, e).getRegex(), lt = {
	blockquote: ct(ot),
	code: S,
	def: et,
	fences: te,
	heading: ne,
	hr: C,
	html: rt,
	lheading: se,
	lheadingAfterDef: v(se).replace("(?: {4}| {0,3}\\t)|", "").getRegex(),
	list: tt,
	newline: ee,
	paragraph: at,
	table: g,
	text: ue
}, ut = v(b + "(?:\\n((?:(?! *\\n|hr|heading|blockquote|code|fences|list|html).*(?:\\n|$))*)\\n*|$)").replace("hr", C).replace("heading", w).replace("blockquote", " {0,3}>").replace("code", "(?: {4}| {0,3}	)[^\\n]").replace("fences", " {0,3}(?:`{3,}(?=[^`\\n]*(?:\\n|$))|~~~)[^\\n]*(?:\\n|$)").replace("list", E).replace("html", T).getRegex(), dt = {
	...lt,
	lheading: ce,
	lheadingAfterDef: v(ce).replace("(?: {4}| {0,3}\\t)|", "").getRegex(),
	table: ut,
	paragraph: v(le).replace("hr", C).replace("heading", w).replace("|lheading", "").replace("table", x.tableHeader).replace("blockquote", " {0,3}>").replace("fences", " {0,3}(?:`{3,}(?=[^`\\n]*(?:\\n|$))|~~~)[^\\n]*(?:\\n|$)").replace("list", x.listInterruptsParagraph).replace("html", T).getRegex()
}, en = / {0,3}#{1,6}(?:\s|$)/, tn = oe(en, /bull /), nn = {
	...lt,
	blockquote: ct(it(E, en)),
	html: v("^ *(?:comment(?: *\\n|\\s*$)|<(tag)[\\s\\S]+?</\\1>(?: *\\n{2,}|\\s*$)|<tag(?:\"[^\"]*\"|'[^']*'|\\s[^'\"/>\\s]*)*?/?>(?: *\\n{2,}|\\s*$))").replace("comment", nt).replace(/tag/g, "(?!(?:a|em|strong|small|s|cite|q|dfn|abbr|data|time|code|var|samp|kbd|sub|sup|i|b|u|mark|ruby|rt|rp|bdi|bdo|span|br|wbr|ins|del|img)\\b)\\w+(?!:|[^\\w\\s@]*@)\\b").getRegex(),
	def: /^ *\[([^\]]+)\]: *<?([^\s>]+)>?(?: +(["(][^\n]+[")]))? *(?:\n+|$)/,
	heading: /^(#{1,6})(.*)(?:\n+|$)/,
	fences: g,
	lheading: /^(.+?)\n {0,3}(=+|-+) *(?:\n+|$)/,
	paragraph: v(le).replace("hr", C).replace("heading", " *#{1,6} *[^\n]").replace("|table", "").replace("blockquote", " {0,3}>").replace("|fences", "").replace("|list", "").replace("|html", "").replace("lheading", tn).getRegex()
}, rn = /^\\([!"#$%&'()*+,\-./:;<=>?@\[\]\\^_`{|}~])/, an = /^(`+)([^`]|[^`][\s\S]*?[^`])\1(?!`)/, on = /^( {2,}|\\)\n(?!\s*$)[ \t]*/, sn = /^(`+|[^`])(?:(?= {2,}\n)|[\s\S]*?(?:(?=[\\<!\[`*_]|\b_|$)|[^ ](?= {2,}\n)))/, D = /[\p{P}\p{S}]/u, O = /[\s\p{P}\p{S}]/u, k = /[^\s\p{P}\p{S}]/u, cn = v(/^((?![*_])punctSpace)/, "u").replace(/punctSpace/g, O).getRegex(), ln = /[\p{Pi}\p{Ps}"']/u, un = /(?!~)[\p{P}\p{S}]/u, dn = /(?!~)[\s\p{P}\p{S}]/u, er = /(?:[^\s\p{P}\p{S}]|~)/u, tr = v(/link|precode-code|html/, "g").replace("link", /\[(?:[^\[\]`]|(?<a>`+)[^`]+\k<a>(?!`))*?\]\((?:\\[\s\S]|[^\\\(\)]|\((?:\\[\s\S]|[^\\\(\)])*\))*\)/).replace("precode-", y ? "(?<!`)()" : "(^^|[^`])").replace("code", /(?<b>`+)[^`]+\k<b>(?!`)/).replace("html", /<(?! )(?:[^<>]*?>|(?=[^<>]*<))/).getRegex(), nr = /^(?:\*+(?:((?!\*)punct)|([^\s*]))?)|^_+(?:((?!_)punct)|([^\s_]))?/, rr = v(nr, "u").replace(/punct/g, D).getRegex(), ir = v(nr, "u").replace(/punct/g, un).getRegex(), ar = v(/^(?:\*+(?:((?!\*)(?!openQuote)punct)|([^\s*]))?)|^_+(?:((?!_)(?!openQuote)punct)|([^\s_]))?/, "u").replace(/openQuote/g, ln).replace(/punct/g, D).getRegex(), or = "^[^_*]*?__[^_*]*?\\*[^_*]*?(?=__)|[^*]+(?=[^*])|(?!\\*)punct(\\*+)(?=[\\s]|$)|notPunctSpace(\\*+)(?!\\*)(?=punctSpace|$)|(?!\\*)punctSpace(\\*+)(?=notPunctSpace)|[\\s](\\*+)(?!\\*)(?=punct)|(?!\\*)punct(\\*+)(?!\\*)(?=punct)|notPunctSpace(\\*+)(?=notPunctSpace)", sr = v(or, "gu").replace(/notPunctSpace/g, k).replace(/punctSpace/g, O).replace(/punct/g, D).getRegex(), cr = v(or, "gu").replace(/\(\?=\[\\s\]\|\$\)/g, "(?=~*(?:[\\s]|$))").replace(/\(\?=punctSpace\|\$\)/g, "(?=~*(?:punctSpace|$))").replace(/\(\?=notPunctSpace\)/g, `(?=~*${k.source})`).replace(/\(\?=punct\)/g, "(?=~*punct)").replace(/notPunctSpace/g, er).replace(/punctSpace/g, dn).replace(/punct/g, un).getRegex(), lr = v("^[^_*]*?__[^_*]*?\\*[^_*]*?(?=__)|[^*]+(?=[^*])|(?!\\*)punct(\\*+)(?=[\\s]|$)|notPunctSpace(\\*+)(?!\\*)(?=punctSpace|$)|(?!\\*)[\\s](\\*+)(?=notPunctSpace)|[\\s](\\*+)(?!\\*)(?=punct)|(?!\\*)punct(\\*+)(?!\\*)(?=punct)|(?:(?!\\*)punct|notPunctSpace)(\\*+)(?!\\*)(?=notPunctSpace)", "gu").replace(/notPunctSpace/g, k).replace(/punctSpace/g, O).replace(/punct/g, D).getRegex(), ur = v("^[^_*]*?\\*\\*[^_*]*?_[^_*]*?(?=\\*\\*)|[^_]+(?=[^_])|(?!_)punct(_+)(?=[\\s]|$)|notPunctSpace(_+)(?!_)(?=punctSpace|$)|(?!_)punctSpace(_+)(?=notPunctSpace)|[\\s](_+)(?!_)(?=punct)|(?!_)punct(_+)(?!_)(?=punct)", "gu").replace(/notPunctSpace/g, k).replace(/punctSpace/g, O).replace(/punct/g, D).getRegex(), dr = v("^[^_*]*?\\*\\*[^_*]*?_[^_*]*?(?=\\*\\*)|[^_]+(?=[^_])|(?!_)punct(_+)(?=[\\s]|$)|notPunctSpace(_+)(?!_)(?=punctSpace|$)|(?!_)[\\s](_+)(?=notPunctSpace)|[\\s](_+)(?!_)(?=punct)|(?!_)punct(_+)(?!_)(?=punct)|(?:(?!_)punct|notPunctSpace)(_+)(?!_)(?=notPunctSpace)", "gu").replace(/notPunctSpace/g, k).replace(/punctSpace/g, O).replace(/punct/g, D).getRegex(), ei = v(/^~~?(?:((?!~)punct)|[^\s~])/, "u").replace(/punct/g, D).getRegex(), ti = v("^[^~]+(?=[^~])|(?!~)punct(~~?)(?=[\\s]|$)|notPunctSpace(~~?)(?!~)(?=punctSpace|$)|(?!~)punctSpace(~~?)(?=notPunctSpace)|[\\s](~~?)(?!~)(?=punct)|(?!~)punct(~~?)(?!~)(?=punct)|notPunctSpace(~~?)(?=notPunctSpace)", "gu").replace(/notPunctSpace/g, k).replace(/punctSpace/g, O).replace(/punct/g, D).getRegex(), ni = /\\([!"#$%&'()*+,\-./:;<=>?@\[\]\\^_`{|}~])/g, ri = v(/(`+)(?:[^`]|[^`][\s\S]*?[^`])\1(?!`)|`+|\\(punct)/, "gu").replace(/punct/g, D).getRegex(), ii = v(/^<(scheme:[^ \x00-\x1f<>]*|email)>/).replace("scheme", /[a-zA-Z][a-zA-Z0-9+.-]{1,31}/).replace("email", /[a-zA-Z0-9.!#$%&'*+/=?^_`{|}~-]+(@)[a-zA-Z0-9](?:[a-zA-Z0-9-]{0,61}[a-zA-Z0-9])?(?:\.[a-zA-Z0-9](?:[a-zA-Z0-9-]{0,61}[a-zA-Z0-9])?)+(?![-_])/).getRegex(), ai = v(nt).replace("(?:-->|$)", "-->").getRegex(), oi = v("^comment|^</[a-zA-Z][a-zA-Z0-9-]*\\s*>|^<[a-zA-Z][a-zA-Z0-9-]*(?:attribute)*?\\s*/?>|^<\\?[\\s\\S]*?\\?>|^<![a-zA-Z]+\\s[\\s\\S]*?>|^<!\\[CDATA\\[[\\s\\S]*?\\]\\]>").replace("comment", ai).replace("attribute", /\s+[a-zA-Z:_][\w.:-]*(?:\s*=\s*"[^"]*"|\s*=\s*'[^']*'|\s*=\s*[^\s"'=<>`]+)?/).getRegex(), si = /\[(?:\\[\s\S]|[^\[\]\\])*\]/, A = v(/(?:\[(?:brackets|\\[\s\S]|[^\[\]\\])*\]|\\[\s\S]|`+(?!`)[^`]*?`+(?!`)|``+(?=\])|[^\[\]\\`])*?/).replace("brackets", si).getRegex(), j = /\\[^ \t\n\x00-\x1f]|\\(?=[ \t\n])|[^ \t\n\x00-\x1f\\()]/, ci = v(/\((?:char)*\)/).replace("char", j).getRegex(), li = v(/\((?:char|p1)*\)/).replace("char", j).replace("p1", ci).getRegex(), ui = v(/\((?:char|p2)*\)/).replace("char", j).replace("p2", li).getRegex(), di = v(/(?!<)(?:char|p3)+/).replace("char", j).replace("p3", ui).getRegex(), ea = v(/^!?\[(label)\]\([ \t\n]*(href)(?:(?:[ \t]+(?:\n[ \t]*)?|\n[ \t]*)(title))?[ \t\n]*\)/).replace("label", A).replace("href", v(/<(?:\\.|[^\n<>\\])*>|bareHref|(?=\))/).replace("bareHref", di).getRegex()).replace("title", /"(?:\\[\s\S]|[^"\\])*"|'(?:\\[\s\S]|[^'\\])*'|\((?:\\[\s\S]|[^()\\])*\)/).getRegex(), ta = v(/^!?\[(label)\]\[(ref)\]/).replace("label", A).replace("ref", de).getRegex(), na = v(/^!?\[(ref)\](?:\[\])?/).replace("ref", de).getRegex(), ra = /(?!\s*\])(?:\\[\s\S]|[^\[\]\\]){1,999}/, ia = v(/(?:[^\[\]\\`]*(?:\[(?:brackets|\\[\s\S]|[^\[\]\\])*\]|\\[\s\S]|`+(?!`)[^`]*?`+(?!`)|``+(?=\]))){0,999}?[^\[\]\\`]*?/).replace("brackets", si).getRegex(), aa = v("reflink|nolink(?!\\()", "g").replace("reflink", v(/^!?\[(label)\]\[(ref)\]/).replace("label", ia).replace("ref", ra).getRegex()).replace("nolink", v(/^!?\[(ref)\](?:\[\])?/).replace("ref", ra).getRegex()).getRegex(), oa = /[hH][tT][tT][pP][sS]?|[fF][tT][pP]/, sa = /[a-zA-Z0-9-_]+(?:\.[a-zA-Z0-9-_]*[a-zA-Z0-9])+(?![\w-])/, ca = v(/[A-Za-z0-9._+-]+@domain/).replace("domain", sa).getRegex(), la = v(/(?:mailto:email|xmpp:email(?:\/[A-Za-z0-9@.]+)?)/).replace(/email/g, ca).getRegex(), ua = {
	_backpedal: g,
	anyPunctuation: ni,
	anyPunctuationOutsideCode: ri,
	autolink: ii,
	blockSkip: tr,
	br: on,
	code: an,
	del: g,
	delLDelim: g,
	delRDelim: g,
	emStrongLDelim: rr,
	emStrongRDelimAst: sr,
	emStrongRDelimUnd: ur,
	escape: rn,
	link: ea,
	nolink: na,
	punctuation: cn,
	reflink: ta,
	reflinkSearch: aa,
	tag: oi,
	text: sn,
	url: g
}, da = {
	...ua,
	emStrongLDelim: ar,
	emStrongRDelimAst: lr,
	emStrongRDelimUnd: dr,
	link: v(/^!?\[(label)\]\((.*?)\)/).replace("label", A).getRegex(),
	reflink: v(/^!?\[(label)\]\s*\[([^\]]*)\]/).replace("label", A).getRegex()
};
function eo(e) {
	return v(/^(?:emailHead[^a-zA-Z0-9](?=emailProtocol)|(`+|~+|[^`~])(?:(?=[`~])|(?= {2,}\n)|emailAhead[\s\S]*?(?:(?=[\\<!\[`*~_]|\b_|protocolStart(?:protocol):\/\/|wwwStart|$)|[^ ](?= {2,}\n)|[^a-zA-Z0-9](?=emailProtocol)emailTail)))/).replace("emailHead", e ? /[A-Za-z0-9.+-]+(?=@)|/ : "").replace("emailAhead", e ? /(?=[a-zA-Z0-9.!#$%&'*+\/=?_`{\|}~-]+@)|/ : "").replace("emailTail", e ? /|[^a-zA-Z0-9.!#$%&'*+\/=?_`{\|}~-](?=[a-zA-Z0-9.!#$%&'*+\/=?_`{\|}~-]+@)/ : "").replace("protocolStart", y ? "(?<![a-zA-Z])" : "").replace("protocol", oa).replace(/emailProtocol/g, /(?:mailto|xmpp):/).replace("wwwStart", y ? "(?<![^\\s*_~(])www\\." : "www\\.").getRegex();
}
function to(e) {
	return v(e).replace("\\b_", "\\b_| {2,}\\n").replace(/\{2,\}/g, "*").getRegex();
}
var M = {
	...ua,
	emStrongRDelimAst: cr,
	emStrongLDelim: ir,
	delLDelim: ei,
	delRDelim: ti,
	url: v(/^emailProtocol|^((?:protocol):\/\/|www\.)(?:[a-zA-Z0-9\-]+\.?)+[^\s<]*|^email/).replace("emailProtocol", la).replace("protocol", oa).replace("email", v(ca).replace("@", "(@)").getRegex()).getRegex(),
	_backpedal: /(?:[^?!.,:;*_'"~()&]+|\([^)]*\)|&(?![a-zA-Z0-9]+;$)|[?!.,:;*_'"~)]+(?!$))+/,
	del: /^(~~?)(?=[^\s~])((?:\\[\s\S]|[^\\])*?(?:\\[\s\S]|[^\s~\\]))\1(?=[^~]|$)/,
	text: eo(!0)
}, no = {
	...M,
	br: v(on).replace("{2,}", "*").getRegex(),
	text: to(M.text)
}, N = {
	bare: v(/(^|[^A-Za-z0-9._+-])[A-Za-z0-9._+-]+(?=@domain)/, "g").replace("domain", sa).getRegex(),
	urlStart: v(/^(?:(?:protocol):\/\/|www\.[a-zA-Z0-9-]|(?:mailto|xmpp):)/).replace("protocol", oa).getRegex(),
	text: eo(!1)
}, ro = {
	...N,
	text: to(N.text)
};
function io(e) {
	if (e.url === M.url) {
		if (e.text === M.text) return N;
		if (e.text === no.text) return ro;
	}
}
var P = {
	normal: lt,
	gfm: dt,
	pedantic: nn
}, F = {
	normal: ua,
	gfm: M,
	breaks: no,
	pedantic: da
}, ao = {
	"&": "&amp;",
	"<": "&lt;",
	">": "&gt;",
	"\"": "&quot;",
	"'": "&#39;"
}, oo = (e) => ao[e];
function I(e, t) {
	if (t) {
		if (x.escapeTest.test(e)) return e.replace(x.escapeReplace, oo);
	} else if (x.escapeTestNoEncode.test(e)) return e.replace(x.escapeReplaceNoEncode, oo);
	return e;
}
function so(e) {
	return x.numericCharacterReference.test(e) ? e.replace(x.numericCharacterReferenceOrAmpersand, (e, t, n) => {
		if (t === void 0 && n === void 0) return "&amp;";
		let r = t === void 0 ? Number.parseInt(n, 16) : Number.parseInt(t, 10);
		return r === 0 || r > 1114111 || r >= 55296 && r <= 57343 ? "�" : r === 38 ? "&amp;" : String.fromCodePoint(r);
	}) : e;
}
function co(e) {
	try {
		e = encodeURI(e).replace(x.percentDecode, "%");
	} catch {
		return null;
	}
	return e;
}
function lo(e, t) {
	let n = e.replace(x.findPipe, (e, t, n) => {
		let r = !1, i = t;
		for (; --i >= 0 && n[i] === "\\";) r = !r;
		return r ? "|" : " |";
	}).split(x.splitPipe);
	if (x.tableContent.test(n[0]) || n.shift(), n.length > 0 && !x.tableContent.test(n[n.length - 1]) && n.pop(), t) {
		if (n.length > t) n.splice(t);
		else for (; n.length < t;) n.push("");
	}
	for (let e = 0; e < n.length; e++) {
		let t = n[e], r = t.search(x.tableContent);
		if (r === -1) {
			n[e] = "";
			continue;
		}
		let i = t.length;
		for (; !x.tableContent.test(t[i - 1]);) i--;
		n[e] = t.slice(r, i).replace(x.slashPipe, "|");
	}
	return n;
}
function L(e, t, n) {
	let r = e.length;
	if (r === 0) return "";
	let i = 0;
	for (; i < r;) {
		let a = e.charAt(r - i - 1);
		if (a === t && !n) i++;
		else if (a !== t && n) i++;
		else break;
	}
	return e.slice(0, r - i);
}
function uo(e) {
	let t = e.length;
	for (; t > 0;) {
		let n = e.charCodeAt(t - 1);
		if (n !== 32 && n !== 9 && n !== 10) break;
		t--;
	}
	return e.slice(0, t);
}
function es(e) {
	let t = e.split("\n"), n = t.length - 1;
	for (; n >= 0 && x.blankLine.test(t[n]);) n--;
	return t.length - n <= 2 ? e : t.slice(0, n + 1).join("\n");
}
function R(e, t = !1) {
	let n = t ? x.multipleSpaceGlobal : x.multipleSpaceTabGlobal;
	return e.trim().replace(n, " ").toLowerCase().toUpperCase().toLowerCase();
}
function ts(e, t) {
	if (e.indexOf(t[0]) === -1 && e.indexOf(t[1]) === -1) return -1;
	let n = 0;
	for (let r = 0; r < e.length; r++) if (e[r] === "\\") r++;
	else if (e[r] === t[0]) n++;
	else if (e[r] === t[1] && --n < 0) return r;
	return n > 0 ? -2 : -1;
}
var z = new WeakMap();
function B(e) {
	let t = {
		"*": -1,
		_: -1
	}, n = -1, r = e.length;
	for (let i = 0; i < r; i++) {
		let a = e[i];
		if (a !== "*" && a !== "_" && a !== "~") continue;
		let o = i === 0 ? "\n" : e[i - 1], s = i + 1;
		for (; s < r && e[s] === a;) s++;
		o !== " " && o !== "	" && o !== "\n" && o !== "\r" && o !== "\f" && (a === "~" ? n = i : t[a] = i), i = s - 1;
	}
	return {
		maskedSrc: e,
		lastPossibleEmStrongCloserIndex: t,
		lastPossibleDelCloserIndex: n
	};
}
function ns(e) {
	let t = z.get(e);
	t && (t.pop(), t.length === 0 && z.delete(e));
}
function rs(e, t, n) {
	let r = z.get(e)?.at(-1);
	return r && r.maskedSrc === t ? r.lastPossibleEmStrongCloserIndex[n] : B(t).lastPossibleEmStrongCloserIndex[n];
}
function is(e, t) {
	let n = z.get(e)?.at(-1);
	return n && n.maskedSrc === t ? n.lastPossibleDelCloserIndex : B(t).lastPossibleDelCloserIndex;
}
function V(e, t = 0) {
	let n = t, r = "";
	for (let t of e) if (t === "	") {
		let e = 4 - n % 4;
		r += " ".repeat(e), n += e;
	} else r += t, n++;
	return r;
}
function as(e) {
	let t, n = !1;
	return e.map((e) => {
		if (n) return e;
		let { depth: r, expanded: i, keptIndent: a, content: o } = os(e, t?.depth ?? 1 / 0);
		if (t?.depth !== r && (t = void 0), t) {
			let e = x.blockquoteFenceClose.exec(o)?.[1];
			return !e || e[0] !== t.marker[0] || e.length < t.marker.length ? a : (t = void 0, i);
		}
		if (n = x.blockquoteListItemStart.test(o)) return e;
		let s = x.blockquoteFenceOpen.exec(o)?.[1];
		return s && (t = {
			marker: s,
			depth: r
		}), i;
	}).join("\n");
}
function os(e, t) {
	let n = 0, r = 0, i = 0, a = 0, o = "";
	for (; i < t;) {
		let t = n, s = r;
		for (; e[t] === " " || e[t] === "	";) s += ss(e[t], s), t++;
		if (e[t] !== ">" || s - a > 3) break;
		o += " ".repeat(s - r) + ">", i++, n = t + 1, r = s + 1, a = e[n] === " " || e[n] === "	" ? r + 1 : r;
	}
	if (i === 0) return {
		depth: i,
		expanded: e,
		keptIndent: e,
		content: e
	};
	let s = "", c = "";
	for (; (e[n] === " " || e[n] === "	") && r < a + 4;) {
		let t = ss(e[n], r);
		s += " ".repeat(t), c += r < a && t > 1 ? " ".repeat(t) : e[n], r += t, n++;
	}
	let l = e.slice(n);
	return {
		depth: i,
		expanded: o + s + l,
		keptIndent: o + c + l,
		content: " ".repeat(Math.max(0, r - a)) + l
	};
}
function ss(e, t) {
	return e === "	" ? 4 - t % 4 : 1;
}
function cs(e, t) {
	let n = "";
	for (let r = 0; r < e.length; r++) {
		if (e[r] === "`") {
			let i = t.inline.code.exec(e.slice(r));
			if (i) {
				n += i[0], r += i[0].length - 1;
				continue;
			}
		}
		e[r] === "\\" && (e[r + 1] === "[" || e[r + 1] === "]") ? (n += e[r + 1], r++) : n += e[r];
	}
	return n;
}
function ls(e, t, n, r, i) {
	let a = t.href, o = t.title || null, s = cs(e[1], i), c = e[0].charAt(0) === "!", l = r.state.inLink, u = r.state.linkEmitted, d = r.state.inRawBlock;
	r.state.inLink = !0, r.state.linkEmitted = !1;
	let f = r.inlineTokens(e[1]), p = r.state.linkEmitted;
	if (r.state.linkEmitted = u, r.state.inLink = l, !c) {
		if (p) {
			r.state.inRawBlock = d;
			return;
		}
		r.state.linkEmitted = !0;
	}
	return {
		type: c ? "image" : "link",
		raw: n,
		href: a,
		title: o,
		text: s,
		tokens: f
	};
}
function us(e, t, n, r) {
	let i = n.other.indentCodeCompensation.exec(e);
	if (i === null) return t;
	let a = i[1].length;
	return t.split("\n").map((t) => {
		let i = n.other.beginningSpace.exec(t);
		if (i === null) return t;
		let [o] = i, s = o.indexOf("	");
		if (s !== -1 && s < a) {
			if (r) return " ".repeat(4 - a) + t.slice(s + 1);
			if (e[a] === "~") return t;
		}
		return t.slice(Math.min(o.length, a));
	}).join("\n");
}
function ds(e, t, n) {
	if (e === "?") return e;
	if (e) {
		let r = n.other.blockquoteFenceClose.exec(t);
		return r && r[1][0] === e[0] && r[1].length >= e.length ? "" : e;
	}
	let r = 0;
	for (; r < 3 && t[r] === " ";) r++;
	return t[r] === "<" || n.other.blockquoteStart.test(t) || n.other.blockquoteListItemStart.test(t) ? "?" : t[r] !== "`" && t[r] !== "~" ? "" : n.other.blockquoteFenceOpen.exec(t)?.[1] ?? "";
}
function ec(e, t, n) {
	let r = e, i;
	for (; !t.test(r) && (i = n.other.nestedBlockMarker.exec(r));) r = r.slice(i[0].length);
	return r;
}
function tc(e, t, n, r) {
	if (!t.includes("<")) return !1;
	for (let i = 0; i < t.length; i++) {
		if (t[i] === "\\") {
			i++;
			continue;
		}
		if (t[i] === "`") {
			let e = r.inline.code.exec(t.slice(i));
			if (e) {
				i += e[0].length - 1;
				continue;
			}
		}
		if (t[i] !== "<") continue;
		let a = e.slice(n + i), o = r.inline.tag.exec(a) || r.inline.autolink.exec(a);
		if (o) {
			if (o[0].length > t.length - i) return !0;
			i += o[0].length - 1;
		}
	}
	return !1;
}
var H = class {
	constructor(e) {
		n(this, "options", void 0), n(this, "rules", void 0), n(this, "lexer", void 0), this.options = e || m;
	}
	space(e) {
		let t = this.rules.block.newline.exec(e);
		if (t && t[0].length > 0) return {
			type: "space",
			raw: t[0]
		};
	}
	code(e) {
		if (!this.options.pedantic && this.lexer?.state.lastToken?.type === "def") return;
		let t = this.rules.block.code.exec(e);
		if (t) {
			let e = this.options.pedantic ? t[0] : es(t[0]);
			return {
				type: "code",
				raw: e,
				codeBlockStyle: "indented",
				text: e.replace(this.rules.other.codeRemoveIndent, "")
			};
		}
	}
	fences(e) {
		let t = this.rules.block.fences.exec(e);
		if (t) {
			let e = t[0], n = us(e, t[3] || "", this.rules, this.lexer.state.top && !this.lexer.state.inBlockquote);
			t[3] !== void 0 && (n === "" || n.endsWith("\n")) && (n += "\n");
			let r = t[2];
			if (r) {
				let e = 0, t = r.length;
				for (; e < t && (r[e] === " " || r[e] === "	");) e++;
				for (; t > e && (r[t - 1] === " " || r[t - 1] === "	");) t--;
				r = r.slice(e, t).replace(this.rules.inline.anyPunctuation, "$1");
			}
			return {
				type: "code",
				raw: e,
				lang: r,
				text: n
			};
		}
	}
	heading(e) {
		let t = this.rules.block.heading.exec(e);
		if (t) {
			let e = t[2].trim();
			if (this.rules.other.endingHash.test(e)) {
				let t = L(e, "#");
				(this.options.pedantic || !t || this.rules.other.endingSpaceTabChar.test(t)) && (e = t.trim());
			}
			return {
				type: "heading",
				raw: L(t[0], "\n"),
				depth: t[1].length,
				text: e,
				tokens: this.lexer.inline(e)
			};
		}
	}
	hr(e) {
		let t = this.rules.block.hr.exec(e);
		if (t) return {
			type: "hr",
			raw: L(t[0], "\n")
		};
	}
	blockquote(e) {
		let t = this.rules.block.blockquote.exec(e);
		if (t) {
			let e = L(t[0], "\n").split("\n"), n = "", r = "", i = [];
			for (; e.length > 0;) {
				let t = !1, a = [], o = 0;
				for (; o < e.length; o++) if (this.rules.other.blockquoteStart.test(e[o])) a.push(e[o]), t = !0;
				else if (!t) a.push(e[o]);
				else break;
				e = e.slice(o);
				let s = a.join("\n"), c = (this.lexer.state.top && !this.lexer.state.inBlockquote && s.includes("	") ? as(a) : s).replace(this.rules.other.blockquoteMarkerWhitespace, (e, t, n) => n.startsWith(" ") ? t + " " + n.slice(1) : t + V(n, t.length)).replace(this.rules.other.blockquoteSetextReplace, "\n    $1").replace(this.rules.other.blockquoteSetextReplace2, "");
				n = n ? `${n}
${s}` : s, r = r ? `${r}
${c}` : c;
				let l = this.lexer.state.top, u = this.lexer.state.inBlockquote, d = this.lexer.state.lastToken;
				if (this.lexer.state.top = !0, this.lexer.state.inBlockquote = !0, this.lexer.blockTokens(c, i, !0), this.lexer.state.top = l, this.lexer.state.inBlockquote = u, e.length === 0) break;
				let f = i.length - 1;
				for (; !this.options.pedantic && f >= 0 && i[f].type === "space";) f--;
				let p = i[f], m = i.slice(f + 1).map((e) => e.raw).join("");
				if (p?.type === "code" || p?.type === "heading" || p?.type === "hr" || p?.type === "html" || p?.type === "table") break;
				if (p?.type === "blockquote") {
					let t = p, a = e.join("\n"), o = t.raw + m + "\n" + a.replace(this.rules.other.blockquoteSetextReplace2, "");
					this.lexer.state.inBlockquote = !0, this.lexer.state.lastToken = i[f - 1];
					let s = this.blockquote(o);
					this.lexer.state.inBlockquote = u, this.lexer.state.lastToken = d, i.splice(f, i.length - f, s);
					let c = o.slice(s.raw.length), l = c.startsWith("\n") ? c.slice(1) : c, h = l ? l.split("\n").length : 0, g = h ? e.slice(0, -h) : e;
					if (g.length > 0 && (n = `${n}
${g.join("\n")}`), r = r.substring(0, r.length - m.length - t.text.length) + s.text, e = e.slice(g.length), e.length > 0 && this.rules.other.blockquoteStart.test(e[0])) continue;
					break;
				}
				if (p?.type === "list") {
					let t = p, a = (e) => (e.includes("	") ? e.replace(this.rules.other.blockquoteMarkerWhitespace, (e, t, n) => n.startsWith(" ") ? t + " " + n.slice(1) : t + V(n, t.length)) : e).replace(this.rules.other.blockquoteSetextReplace2, ""), o = t.raw + m + "\n" + a(e.join("\n"));
					this.lexer.state.inBlockquote = !0, this.lexer.state.lastToken = i[f - 1];
					let s = this.list(o);
					this.lexer.state.top = l, this.lexer.state.inBlockquote = u, this.lexer.state.lastToken = d, i.splice(f, i.length - f, s);
					let c = t.raw.length + m.length, h = s.raw.length > c ? o.slice(c + 1, s.raw.length).split("\n").length : 0;
					if (h > 0) {
						let t = e.slice(0, h).join("\n");
						n = `${n}
${t}`, r = `${r}
${a(t)}`;
					}
					if (e = e.slice(h), e.length > 0 && !this.rules.other.blockquoteStart.test(e[0])) break;
				}
			}
			return {
				type: "blockquote",
				raw: n,
				tokens: i,
				text: r
			};
		}
	}
	list(e) {
		let t = this.rules.block.list.exec(e);
		if (t) {
			if (!this.options.pedantic && this.lexer.state.lastToken?.type === "text" && !this.rules.other.listInterruptsParagraph.test(e)) return;
			let n = e, r = () => n.length - e.length, i = t[1].trim(), a = i.length > 1, o = {
				type: "list",
				raw: "",
				ordered: a,
				start: a ? +i.slice(0, -1) : "",
				loose: !1,
				items: []
			};
			i = a ? `\\d{1,9}\\${i.slice(-1)}` : `\\${i}`, this.options.pedantic && (i = a ? i : "[*+-]");
			let s = this.rules.other.listItemRegex(i), c = !1;
			for (; e;) {
				let i = !1, a = "";
				if (!(t = s.exec(e)) || this.rules.block.hr.test(e)) break;
				let l = r();
				e = e.substring(t[0].length);
				let u = t[2].split("\n", 1)[0], d = t[1].length, f = this.options.pedantic ? V(u, d) : u.replace(this.rules.other.leadingSpaceTab, (e) => V(e, d)), p = e.split("\n", 1)[0], m = this.rules.other.blankLine.test(f), h = 0;
				if (this.options.pedantic ? (h = 2, a = f.replace(this.rules.other.leadingSpaceTab, "")) : m ? h = d + 1 : (h = f.search(this.rules.other.nonSpaceChar), h = h > 4 ? 1 : h, a = f.slice(h), f = a, h += d), m && this.rules.other.blankLine.test(p)) {
					do
						e = e.substring(p.length + 1), p = e.split("\n", 1)[0];
					while (e && this.rules.other.blankLine.test(p));
					i = !0;
				}
				if (!i) {
					let t = this.rules.other.nextBulletRegex(h), n = this.rules.other.hrRegex(h), r = this.rules.other.fencesBeginRegex(h), i = this.options.pedantic ? this.rules.other.pedanticHeadingBeginRegex(h) : this.rules.other.headingBeginRegex(h), o = this.rules.other.htmlBeginRegex(h), s = this.rules.other.blockquoteBeginRegex(h), c = !1, l = this.options.pedantic ? -2 : -1, u = 0, d = 0, g = "", _ = 0;
					for (; e;) {
						let v = e.split("\n", 1)[0], y;
						if (p = v, this.options.pedantic ? (p = p.replace(this.rules.other.listReplaceNesting, "  "), y = p) : y = p.replace(this.rules.other.leadingSpaceTab, (e) => V(e)), r.test(p) || i.test(p) || o.test(p) || s.test(p) || t.test(p) || n.test(p)) break;
						if (y.search(this.rules.other.nonSpaceChar) >= h || this.rules.other.blankLine.test(p)) a += "\n" + y.slice(h), c = !1;
						else {
							if (m) break;
							if (!this.options.pedantic && !c && g !== "?") {
								for (let e of a.slice(_).split("\n")) g = ds(g, e, this.rules);
								if (_ = a.length + 1, g && g !== "?") break;
							}
							if (l > -2 && d <= a.length) {
								for (let e of a.slice(d).split("\n")) {
									let t = e.search(this.rules.other.nonSpaceChar);
									if (l >= 0 && t >= 0 && (t >= l + 4 || !this.rules.other.listTextInterrupt.test(e.slice(t)))) continue;
									l = -1;
									let r = e.includes("	") ? e : ec(e, n, this.rules), i = r.search(this.rules.other.nonSpaceChar);
									if (i < 0 || i > 3) continue;
									let a = r.slice(i);
									if (!this.rules.other.listTextInterrupt.test(a)) l = e.length - a.length, u = r === e ? l + 4 : 0;
									else if ("`~<".includes(a[0])) {
										l = -2;
										break;
									}
								}
								d = a.length + 1;
							}
							let e = f;
							if (!this.options.pedantic && !a.includes("\n") && !f.includes("	") && (e = ec(f, n, this.rules), this.rules.other.blankLine.test(e))) break;
							let t = !c && e.replace(this.rules.other.tabCharGlobal, "    ").search(this.rules.other.nonSpaceChar) >= 4;
							if (!c) {
								if (t && l < 0 || r.test(e) || i.test(e) || o.test(e) || n.test(e)) break;
								if (!this.options.pedantic) {
									let e = f.replace(this.rules.other.nestedContainerMarkers, "");
									if (this.rules.block.fences.test(e) || this.rules.block.heading.test(e) || this.rules.block.hr.test(e)) break;
								}
							}
							let s = !this.options.pedantic && this.rules.other.listSetextUnderline.test(p) && (t || c || !p.includes("	") && this.rules.block.lheading.test(`${f}
${p}`)) ? " ".repeat(t ? u : l >= 0 && !u ? 0 : 4) + p.trimStart() : p, h = !this.options.pedantic && !c && y.startsWith("    ") ? this.rules.block.list.exec(f) : null;
							if (h?.[2]) {
								let e = h[1].length, t = h[2].replace(this.rules.other.leadingSpaceTab, (t) => V(t, e)), n = t.search(this.rules.other.nonSpaceChar);
								n > 0 && n <= 4 && !this.rules.other.nestedBlockMarker.test(t.slice(n)) && y.search(this.rules.other.nonSpaceChar) >= e + n && this.rules.other.listInterruptsParagraph.test(y.slice(e + n)) && (s = `    ${y}`);
							}
							a += "\n" + s, d = a.length + 1, _ = d, c = !0;
						}
						m = this.rules.other.blankLine.test(p), e = e.substring(v.length + 1), f = y.slice(h);
					}
				}
				let g = n.slice(l, r());
				o.loose || (c ? o.loose = !0 : this.rules.other.doubleBlankLine.test(g) && (c = !0)), o.items.push({
					type: "list_item",
					raw: g,
					task: !!this.options.gfm && this.rules.other.listIsTask.test(a),
					loose: !1,
					text: a,
					tokens: []
				});
			}
			let l = o.items.at(-1);
			if (l) l.raw = uo(l.raw), l.text = uo(l.text);
			else return;
			o.raw = uo(n.slice(0, r()));
			let u = [], d = this.lexer.state.top;
			for (let e of o.items) if (this.lexer.state.top = !1, u.push(this.lexer.inlineQueue.length), e.tokens = this.lexer.blockTokens(e.text, []), !o.loose) {
				let t = e.tokens.filter((e) => e.type === "space");
				o.loose = t.length > 0 && t.some((e) => this.rules.other.anyLine.test(e.raw));
			}
			this.lexer.state.top = d;
			for (let e = 0; e < o.items.length; e++) {
				let t = o.items[e], n = t.tokens[0];
				if (t.task && (n?.type === "text" || n?.type === "paragraph")) {
					t.text = t.text.replace(this.rules.other.listReplaceTask, ""), n.raw = n.raw.replace(this.rules.other.listReplaceTask, ""), n.text = n.text.replace(this.rules.other.listReplaceTask, "");
					let r = this.lexer.inlineQueue;
					for (let t = u[e]; t < r.length; t++) if (r[t].tokens === n.tokens) {
						r[t].src = r[t].src.replace(this.rules.other.listReplaceTask, "");
						break;
					}
					let i = this.rules.other.listTaskCheckbox.exec(t.raw);
					if (i) {
						let e = {
							type: "checkbox",
							raw: i[0] + " ",
							checked: i[0] !== "[ ]"
						};
						t.checked = e.checked, o.loose ? n.tokens ? (n.raw = e.raw + n.raw, n.text = e.raw + n.text, n.tokens.unshift(e)) : t.tokens.unshift({
							type: "paragraph",
							raw: e.raw,
							text: e.raw,
							tokens: [e]
						}) : t.tokens.unshift(e);
					}
				} else t.task &&= !1;
			}
			if (o.loose) for (let e of o.items) {
				e.loose = !0;
				for (let t of e.tokens) t.type === "text" && (t.type = "paragraph");
			}
			return o;
		}
	}
	html(e) {
		let t = this.rules.block.html.exec(e);
		if (t) {
			let n = this.lexer.state.lastToken?.type;
			if (!this.options.pedantic && (n === "paragraph" || n === "text") && !this.rules.other.htmlBeginRegex(4).test(e)) return;
			let r = es(t[0]);
			return {
				type: "html",
				block: !0,
				raw: r,
				pre: t[1] === "pre" || t[1] === "script" || t[1] === "style",
				text: r
			};
		}
	}
	def(e) {
		let t = this.rules.block.def.exec(e);
		if (t) {
			if (!this.rules.other.startAngleBracket.test(t[2]) && ts(t[2], "()") !== -1) return;
			let e = R(t[1], this.options.pedantic), n = t[2] ? t[2].replace(this.rules.other.hrefBrackets, "$1").replace(this.rules.inline.anyPunctuation, "$1") : "", r = t[3] ? t[3].substring(1, t[3].length - 1).replace(this.rules.inline.anyPunctuation, "$1") : t[3];
			return {
				type: "def",
				tag: e,
				raw: L(t[0], "\n"),
				href: n,
				title: r
			};
		}
	}
	table(e) {
		let t, n;
		if (this.options.gfm && !this.options.pedantic) {
			let r = this.rules.other.tableHeader.exec(e);
			if (!r || !this.rules.other.tableDelimiter.test(r[2]) || (t = lo(r[1]), n = r[2].replace(this.rules.other.tableAlignChars, "").split("|"), t.length !== n.length)) return;
		}
		let r = this.rules.block.table.exec(e);
		if (!r || !this.rules.other.tableDelimiter.test(r[2])) return;
		t ??= lo(r[1]), n ??= r[2].replace(this.rules.other.tableAlignChars, "").split("|");
		let i = this.rules.other.tableContent.test(r[3] ?? "") ? r[3].replace(this.rules.other.tableRowBlankLine, "").split("\n") : [], a = {
			type: "table",
			raw: L(r[0], "\n"),
			header: [],
			align: [],
			rows: []
		};
		if (t.length === n.length) {
			for (let e of n) this.rules.other.tableAlignRight.test(e) ? a.align.push("right") : this.rules.other.tableAlignCenter.test(e) ? a.align.push("center") : this.rules.other.tableAlignLeft.test(e) ? a.align.push("left") : a.align.push(null);
			for (let e = 0; e < t.length; e++) a.header.push({
				text: t[e],
				tokens: this.lexer.inline(t[e]),
				header: !0,
				align: a.align[e]
			});
			for (let e of i) a.rows.push(lo(e, a.header.length).map((e, t) => ({
				text: e,
				tokens: this.lexer.inline(e),
				header: !1,
				align: a.align[t]
			})));
			return a;
		}
	}
	lheading(e) {
		let t = (!this.options.pedantic && this.lexer?.state.lastToken?.type === "def" ? this.rules.block.lheadingAfterDef : this.rules.block.lheading).exec(e);
		if (t) {
			let e = t[1].trim();
			return !this.options.pedantic && e.includes("\n") && (e = e.replace(this.rules.other.setextContinuationIndent, "\n")), {
				type: "heading",
				raw: L(t[0], "\n"),
				depth: t[2].charAt(0) === "=" ? 1 : 2,
				text: e,
				tokens: this.lexer.inline(e)
			};
		}
	}
	paragraph(e) {
		let t = this.rules.block.paragraph.exec(e);
		if (t) {
			let e = t[1].charAt(t[1].length - 1) === "\n" ? t[1].slice(0, -1) : t[1], n = e.indexOf("\n") === -1 && e.charCodeAt(0) > 32 ? e : e.replace(this.rules.other.leadingSpaceTabGlobal, "");
			return {
				type: "paragraph",
				raw: t[0],
				text: n,
				tokens: this.lexer.inline(n)
			};
		}
	}
	text(e) {
		let t = this.rules.block.text.exec(e);
		if (t) {
			let n = t[0], r = t[0], i = this.rules.other.textIndentedContinuation.exec(e.slice(n.length));
			return i && (n += i[0], r += i[0].replace(this.rules.other.codeRemoveIndent, "")), {
				type: "text",
				raw: n,
				text: r,
				tokens: this.lexer.inline(r)
			};
		}
	}
	escape(e) {
		if (e.charCodeAt(0) !== 92) return;
		let t = this.rules.inline.escape.exec(e);
		if (t) return {
			type: "escape",
			raw: t[0],
			text: t[1]
		};
	}
	tag(e) {
		if (e.charCodeAt(0) !== 60) return;
		let t = this.rules.inline.tag.exec(e);
		if (t) return !this.lexer.state.inLink && this.rules.other.startATag.test(t[0]) ? this.lexer.state.inLink = !0 : this.lexer.state.inLink && this.rules.other.endATag.test(t[0]) && (this.lexer.state.inLink = !1), !this.lexer.state.inRawBlock && this.rules.other.startPreScriptTag.test(t[0]) ? this.lexer.state.inRawBlock = !0 : this.lexer.state.inRawBlock && this.rules.other.endPreScriptTag.test(t[0]) && (this.lexer.state.inRawBlock = !1), {
			type: "html",
			raw: t[0],
			inLink: this.lexer.state.inLink,
			inRawBlock: this.lexer.state.inRawBlock,
			block: !1,
			text: t[0]
		};
	}
	link(e) {
		if (this.lexer.state.linkParenPossible === !1) return;
		let t = e.charCodeAt(0);
		if (t !== 91 && t !== 33) return;
		let n = this.rules.inline.link.exec(e);
		if (n) {
			let t = n[0].charAt(0) === "!" ? 2 : 1;
			if (!this.options.pedantic && tc(e, n[1], t, this.rules)) return;
			let r = n[2].trim();
			if (!this.options.pedantic && this.rules.other.startAngleBracket.test(r)) {
				if (!this.rules.other.endAngleBracket.test(r)) return;
				let e = L(r.slice(0, -1), "\\");
				if ((r.length - e.length) % 2 == 0) return;
			} else {
				let e = ts(n[2], "()");
				if (e === -2) return;
				if (e > -1) {
					let t = (n[0].charAt(0) === "!" ? 5 : 4) + n[1].length + e;
					n[2] = n[2].substring(0, e), n[0] = n[0].substring(0, t).trim(), n[3] = "";
				}
			}
			let i = L(n[0].slice(0, -1), "\\");
			if ((n[0].length - i.length) % 2 == 0) return;
			let a = n[2], o = "";
			if (this.options.pedantic) {
				let e = this.rules.other.pedanticHrefTitle.exec(a);
				e && (a = e[1], o = e[3]);
			} else o = n[3] ? n[3].slice(1, -1) : "";
			return this.options.pedantic && (a = a.trim()), this.rules.other.startAngleBracket.test(a) && (a = this.options.pedantic && !this.rules.other.endAngleBracket.test(r) ? a.slice(1) : a.slice(1, -1)), ls(n, {
				href: a && a.replace(this.rules.inline.anyPunctuation, "$1"),
				title: o && o.replace(this.rules.inline.anyPunctuation, "$1")
			}, n[0], this.lexer, this.rules);
		}
	}
	reflink(e, t) {
		let n = e.charCodeAt(0), r;
		if ((n === 91 || n === 33) && ((r = this.rules.inline.reflink.exec(e)) || (r = this.rules.inline.nolink.exec(e)))) {
			let n = r[0].charAt(0) === "!" ? 2 : 1;
			if (!this.options.pedantic && tc(e, r[1], n, this.rules)) return;
			let i = t[R(r[2] || r[1], this.options.pedantic)];
			if (!i) {
				let e = r[0].charAt(0);
				return {
					type: "text",
					raw: e,
					text: e
				};
			}
			return ls(r, i, r[0], this.lexer, this.rules);
		}
	}
	emStrong(e, t, n = "") {
		let r = this.rules.inline.emStrongLDelim.exec(e);
		if (!r || !r[1] && !r[2] && !r[3] && !r[4]) return;
		let i = r[0][0], a = n === i, o = t.length - e.length, s = o;
		for (; !this.options.pedantic && s > 0 && t[s - 1] === i;) s--;
		let c = [...t.slice(Math.max(0, s - 2), s)].at(-1) ?? "", l = c === "*" || c === "_" || this.rules.inline.punctuation.test(c);
		s < o && (n = c);
		let u = s < o ? l : n === "*" || n === "_" || this.rules.inline.punctuation.test(n);
		if (r[4] && this.rules.other.unicodeAlphaNumeric.test(n)) return;
		let d = r[1] || r[3] || "";
		if (!d || !n || u) {
			let n = [...r[0]].length - 1, u, f, p = n, m = 0, h = 0, g = 0, _ = 0, v = i === "*" ? "_" : "*", y = o - s + n, b = !this.options.pedantic && !!c.trim() && (!!d || i === "*" && !l);
			if (i !== "*" && i !== "_") return;
			let x = i === "*" ? this.rules.inline.emStrongRDelimAst : this.rules.inline.emStrongRDelimUnd, ee = rs(this, t, i), S = t.length - e.length + n;
			if (ee < S) return;
			t = t.slice(-1 * e.length + n);
			let te = ee - S;
			for (x.lastIndex = 0; (r = x.exec(t)) !== null && !(r.index > te);) {
				if (!(u = r[1] || r[2] || r[3] || r[4] || r[5] || r[6])) continue;
				f = [...u].length;
				let i = f > p - n, o = f <= h && !!((g + f) % 3 || !(g % 3 || f % 3));
				if (o) {
					for (; _ < r.index && t[_] !== v;) _++;
					o = _ >= r.index;
				}
				if (r[3] || r[4]) {
					p += f;
					continue;
				}
				if ((r[5] || r[6] || b && i) && y % 3 && !((y + f) % 3)) {
					if (a && (r[5] || r[6])) break;
					o ? (m -= f, h -= f) : (m += f, !this.options.pedantic && (r[5] || r[6]) && (h += f, g = f));
					continue;
				}
				if (o && p <= f) break;
				if (p -= f, i && (h = 0), p > 0) continue;
				f = Math.min(f, f + p + m);
				let s = [...r[0]][0].length, c = e.slice(0, n + r.index + s + f);
				if (Math.min(n, f) % 2) {
					let e = c.slice(1, -1);
					return {
						type: "em",
						raw: c,
						text: e,
						tokens: this.lexer.inlineTokens(e)
					};
				}
				let l = c.slice(2, -2);
				return {
					type: "strong",
					raw: c,
					text: l,
					tokens: this.lexer.inlineTokens(l)
				};
			}
		}
	}
	codespan(e) {
		if (e.charCodeAt(0) !== 96) return;
		let t = this.rules.inline.code.exec(e);
		if (t) {
			let e = t[2].replace(this.rules.other.newLineCharGlobal, " "), n = this.rules.other.nonSpaceChar.test(e), r = this.rules.other.startingSpaceChar.test(e) && this.rules.other.endingSpaceChar.test(e);
			return n && r && (e = e.substring(1, e.length - 1)), {
				type: "codespan",
				raw: t[0],
				text: e
			};
		}
	}
	br(e) {
		let t = e.charCodeAt(0);
		if (t !== 32 && t !== 92 && t !== 10) return;
		let n = this.rules.inline.br.exec(e);
		if (n) return {
			type: "br",
			raw: n[0]
		};
	}
	del(e, t, n = "") {
		if (e.charCodeAt(0) !== 126) return;
		let r = this.rules.inline.delLDelim.exec(e);
		if (r && (!r[1] || !n || this.rules.inline.punctuation.test(n))) {
			let n = [...r[0]].length - 1, i, a, o = n, s = this.rules.inline.delRDelim, c = is(this, t), l = t.length - e.length + n;
			if (c < l) return;
			t = t.slice(-1 * e.length + n);
			let u = c - l;
			for (s.lastIndex = 0; (r = s.exec(t)) !== null && !(r.index > u);) {
				if (!(i = r[1] || r[2] || r[3] || r[4] || r[5] || r[6]) || (a = [...i].length) !== n) continue;
				if (r[3] || r[4]) {
					o += a;
					continue;
				}
				if ((o -= a) > 0) continue;
				a = Math.min(a, a + o);
				let t = [...r[0]][0].length, s = e.slice(0, n + r.index + t + a), c = s.slice(n, -n);
				return {
					type: "del",
					raw: s,
					text: c,
					tokens: this.lexer.inlineTokens(c)
				};
			}
		}
	}
	autolink(e) {
		if (e.charCodeAt(0) !== 60) return;
		let t = this.rules.inline.autolink.exec(e);
		if (t) {
			let e, n;
			return t[2] === "@" ? (e = t[1], n = "mailto:" + e) : (e = t[1], n = e), {
				type: "link",
				raw: t[0],
				text: e,
				href: n,
				autolink: !0,
				tokens: [{
					type: "text",
					raw: e,
					text: e
				}]
			};
		}
	}
	url(e) {
		let t;
		if (t = this.rules.inline.url.exec(e)) {
			let e, n;
			if (t[2] === "@") e = t[0], n = "mailto:" + e;
			else {
				let r;
				do
					r = t[0], t[0] = this.rules.inline._backpedal.exec(t[0])?.[0] ?? "";
				while (r !== t[0]);
				e = t[0], n = t[1] === "www." ? "http://" + t[0] : t[0];
			}
			return {
				type: "link",
				raw: t[0],
				text: e,
				href: n,
				autolink: !0,
				tokens: [{
					type: "text",
					raw: e,
					text: e
				}]
			};
		}
	}
	inlineText(e) {
		return nc(e, this.rules.inline.text, this.lexer.state.inRawBlock);
	}
};
function nc(e, t, n) {
	let r = t.exec(e);
	if (r) return {
		type: "text",
		raw: r[0],
		text: n ? r[0] : so(r[0]),
		escaped: n
	};
}
var U = (l = new WeakSet(), class e {
	constructor(e) {
		i(this, l), n(this, "tokens", void 0), n(this, "options", void 0), n(this, "state", void 0), n(this, "inlineQueue", void 0), n(this, "tokenizer", void 0), this.tokens = [], this.tokens.links = Object.create(null), this.options = e || m, this.options.tokenizer = this.options.tokenizer || new H(), this.tokenizer = this.options.tokenizer, this.tokenizer.options = this.options, this.tokenizer.lexer = this, this.inlineQueue = [], this.state = {
			inLink: !1,
			inRawBlock: !1,
			linkEmitted: !1,
			linkParenPossible: !0,
			top: !0,
			inBlockquote: !1
		};
		let t = {
			other: x,
			block: P.normal,
			inline: F.normal
		};
		this.options.pedantic ? (t.block = P.pedantic, t.inline = F.pedantic) : this.options.gfm && (t.block = P.gfm, t.inline = this.options.breaks ? F.breaks : F.gfm), this.tokenizer.rules = t;
	}
	static get rules() {
		return {
			block: P,
			inline: F
		};
	}
	static lex(t, n) {
		return new e(n).lex(t);
	}
	static lexInline(t, n) {
		let r = new e(n);
		return t.includes("\r") && (t = t.replace(x.carriageReturn, "\n")), r.inlineTokens(t);
	}
	lex(e) {
		e = e.replace(x.carriageReturn, "\n"), this.blockTokens(e, this.tokens);
		for (let e = 0; e < this.inlineQueue.length; e++) {
			let t = this.inlineQueue[e];
			this.state.inRawBlock = !1, this.inlineTokens(t.src, t.tokens);
		}
		return this.inlineQueue = [], this.tokens;
	}
	blockTokens(e, t = [], n = !1) {
		this.tokenizer.lexer = this;
		let r = this.state.lastToken;
		this.options.pedantic && (e = e.replace(x.tabCharGlobal, "    ").replace(x.spaceLine, ""));
		let i = 1 / 0, o, s = this.options.gfm && !this.options.pedantic && this.tokenizer.paragraph === H.prototype.paragraph;
		for (; e;) {
			if (e.length < i) i = e.length;
			else {
				a(l, this, W).call(this, e.charCodeAt(0));
				break;
			}
			this.state.lastToken = t.at(-1);
			let r;
			if (this.options.extensions?.block?.some((n) => (r = n.call({ lexer: this }, e, t)) ? (e = e.substring(r.raw.length), t.push(r), !0) : !1)) continue;
			if (r = this.tokenizer.space(e)) {
				e = e.substring(r.raw.length);
				let n = t.at(-1);
				r.raw.length === 1 && n !== void 0 ? n.raw += "\n" : t.push(r);
				continue;
			}
			if (r = this.tokenizer.code(e)) {
				e = e.substring(r.raw.length);
				let n = t.at(-1);
				n?.type === "paragraph" || n?.type === "text" ? (n.raw += (n.raw.endsWith("\n") ? "" : "\n") + r.raw, n.text += "\n" + r.text, this.inlineQueue.at(-1).src = n.text) : t.push(r);
				continue;
			}
			if ((r = this.tokenizer.fences(e)) || (r = this.tokenizer.heading(e)) || (r = this.tokenizer.hr(e)) || (r = this.tokenizer.blockquote(e)) || (r = this.tokenizer.list(e)) || (r = this.tokenizer.html(e))) {
				e = e.substring(r.raw.length), t.push(r);
				continue;
			}
			if (r = this.tokenizer.def(e)) {
				e = e.substring(r.raw.length);
				let n = t.at(-1);
				n?.type === "paragraph" || n?.type === "text" ? (n.raw += (n.raw.endsWith("\n") ? "" : "\n") + r.raw, n.text += "\n" + r.raw, this.inlineQueue.at(-1).src = n.text) : (this.tokens.links[r.tag] || (this.tokens.links[r.tag] = {
					href: r.href,
					title: r.title
				}), t.push(r));
				continue;
			}
			if ((r = this.tokenizer.table(e)) || (r = this.tokenizer.lheading(e))) {
				e = e.substring(r.raw.length), t.push(r);
				continue;
			}
			let c = e;
			if (this.options.extensions?.startBlock) {
				let t = 1 / 0, n = e.slice(1), r;
				this.options.extensions.startBlock.forEach((e) => {
					typeof (r = e.call({ lexer: this }, n)) == "number" && r >= 0 && (t = Math.min(t, r));
				}), t < 1 / 0 && t >= 0 && (c = e.substring(0, t + 1));
			}
			if (this.state.top && (r = this.tokenizer.paragraph(c))) {
				let i = t.at(-1);
				(n || i === o && s) && i?.type === "paragraph" ? (i.raw += (i.raw.endsWith("\n") ? "" : "\n") + r.raw, i.text += "\n" + r.text, this.inlineQueue.pop(), this.inlineQueue.at(-1).src = i.text, o = i) : (t.push(r), o = r), n = c.length !== e.length, e = e.substring(r.raw.length);
			} else if (r = this.tokenizer.text(e)) {
				e = e.substring(r.raw.length);
				let n = t.at(-1);
				n?.type === "text" ? (n.raw += (n.raw.endsWith("\n") ? "" : "\n") + r.raw, n.text += "\n" + r.text, this.inlineQueue.pop(), this.inlineQueue.at(-1).src = n.text) : t.push(r);
			} else if (e) {
				a(l, this, W).call(this, e.charCodeAt(0));
				break;
			}
		}
		return this.state.top = !0, this.state.lastToken = r, t;
	}
	inline(e, t = []) {
		return this.inlineQueue.push({
			src: e,
			tokens: t
		}), t;
	}
	inlineTokens(e, t = []) {
		this.tokenizer.lexer = this;
		let n = this.state.linkParenPossible;
		this.state.linkParenPossible = e.includes(")");
		try {
			return a(l, this, ic).call(this, e, t);
		} finally {
			this.state.linkParenPossible = n;
		}
	}
});
function rc(e) {
	if (!e.includes("[")) return !1;
	let t = this.tokenizer.rules.inline.link;
	for (let n of e.matchAll(this.tokenizer.rules.inline.blockSkip)) if (t.test(n[0]) && e.charAt(n.index - 1) !== "!") return !0;
	for (let t of e.matchAll(this.tokenizer.rules.inline.reflinkSearch)) {
		let e = t[0], n = e.lastIndexOf("[");
		if (e.charAt(0) !== "!" && Object.hasOwn(this.tokens.links, R(e.slice(n + 1, -1), this.options.pedantic)) && !(n > 1 && a(l, this, rc).call(this, e.slice(1, n - 1)))) return !0;
	}
	return !1;
}
function ic(e, t) {
	let n = e.includes("*") || e.includes("_") || e.includes("~"), r = n || this.options.hooks?.emStrongMask || this.tokenizer.emStrong !== H.prototype.emStrong || this.tokenizer.del !== H.prototype.del ? a(l, this, sc).call(this, e) : e;
	if (!n) return a(l, this, ac).call(this, e, r, t);
	{
		let e = this.tokenizer, t = B(r), n = z.get(e);
		n ? n.push(t) : z.set(e, [t]);
	}
	try {
		return a(l, this, ac).call(this, e, r, t);
	} finally {
		ns(this.tokenizer);
	}
}
function ac(e, t, n) {
	let r = this.tokenizer.url === H.prototype.url && this.tokenizer.inlineText === H.prototype.inlineText && io(this.tokenizer.rules.inline), i = e.length, o = r && e.includes("@") ? e.matchAll(r.bare) : void 0, s = o?.next().value, c = !1, u = "", d = 1 / 0;
	for (; e;) {
		if (e.length < d) d = e.length;
		else {
			a(l, this, W).call(this, e.charCodeAt(0));
			break;
		}
		c || (u = ""), c = !1;
		let f;
		if (this.options.extensions?.inline?.some((t) => (f = t.call({ lexer: this }, e, n)) ? (e = e.substring(f.raw.length), n.push(f), !0) : !1)) continue;
		if ((f = this.tokenizer.escape(e)) || (f = this.tokenizer.tag(e)) || (f = this.tokenizer.link(e))) {
			e = e.substring(f.raw.length), n.push(f);
			continue;
		}
		if (f = this.tokenizer.reflink(e, this.tokens.links)) {
			e = e.substring(f.raw.length);
			let t = n.at(-1);
			f.type === "text" && t?.type === "text" ? (t.raw += f.raw, t.text += f.text) : n.push(f);
			continue;
		}
		let p = e[0];
		if (p === "*" || p === "_") {
			let r = t.length - e.length;
			if (rs(this.tokenizer, t, p) <= r) {
				let t = 1;
				for (; t < e.length && e.charCodeAt(t) === p.charCodeAt(0);) t++;
				let r = e.substring(0, t), i = n.at(-1);
				i?.type === "text" && !!i.escaped === this.state.inRawBlock ? (i.raw += r, i.text += r) : n.push({
					type: "text",
					raw: r,
					text: r,
					escaped: this.state.inRawBlock
				}), e = e.substring(t), u = p, c = !0;
				continue;
			}
		} else if (p === "~") {
			let r = t.length - e.length;
			if (is(this.tokenizer, t) <= r) {
				let t = 1;
				for (; t < e.length && e.charCodeAt(t) === 126;) t++;
				let r = e.substring(0, t), i = n.at(-1);
				i?.type === "text" && !!i.escaped === this.state.inRawBlock ? (i.raw += r, i.text += r) : n.push({
					type: "text",
					raw: r,
					text: r,
					escaped: this.state.inRawBlock
				}), e = e.substring(t), u = p, c = !0;
				continue;
			}
		}
		if ((f = this.tokenizer.emStrong(e, t, u)) || (f = this.tokenizer.codespan(e)) || (f = this.tokenizer.br(e)) || (f = this.tokenizer.del(e, t, u)) || (f = this.tokenizer.autolink(e))) {
			e = e.substring(f.raw.length), n.push(f);
			continue;
		}
		let m = 1 / 0, h = 1 / 0;
		if (o && !this.state.inLink) {
			let t = i - e.length;
			for (; s && s.index + s[0].length <= t;) s = o.next().value;
			s && (m = s.index + s[1].length - t, h = s.index + s[0].length - t);
		}
		if (!this.state.inLink && (!r || m <= 0 || r.urlStart.test(e)) && (f = this.tokenizer.url(e))) {
			e = e.substring(f.raw.length), n.push(f);
			continue;
		}
		let g = e;
		if (this.options.extensions?.startInline) {
			let t = 1 / 0, n = e.slice(1), r;
			this.options.extensions.startInline.forEach((e) => {
				typeof (r = e.call({ lexer: this }, n)) == "number" && r >= 0 && (t = Math.min(t, r));
			}), t < 1 / 0 && t >= 0 && (g = e.substring(0, t + 1));
		}
		if (m > 0 && h < g.length && (g = g.slice(0, m)), f = r ? nc(g, r.text, this.state.inRawBlock) : this.tokenizer.inlineText(g)) {
			if (e = e.substring(f.raw.length), f.raw.slice(-1) !== "_") {
				let e = f.raw, t = e.charCodeAt(e.length - 1);
				u = t >= 56320 && t <= 57343 && e.length >= 2 && e.charCodeAt(e.length - 2) >= 55296 && e.charCodeAt(e.length - 2) <= 56319 ? e.slice(-2) : e.slice(-1);
			}
			c = !0;
			let t = n.at(-1);
			t?.type === "text" ? (t.raw += f.raw, t.text += f.text) : n.push(f);
		} else if (e) {
			a(l, this, W).call(this, e.charCodeAt(0));
			break;
		}
	}
	return n;
}
function oc(e, t) {
	let { blockSkip: n, tag: r, autolink: i } = this.tokenizer.rules.inline, a = "", o = 0, s, c = t.lastIndexOf(">"), l;
	for (n.lastIndex = 0; s = n.exec(e);) {
		let u = s.index + (s[2] ? s[2].length : 0), d = s.index + s[0].length;
		if (e.charAt(u) === "<") {
			if (s[0] === "<" && (l ??= [
				t.lastIndexOf("-->"),
				t.lastIndexOf("?>"),
				t.lastIndexOf("]]>")
			]), u > c || l && s[0] === "<" && (t.startsWith("<!--", u) && l[0] < u || t.startsWith("<?", u) && l[1] < u || t.startsWith("<![CDATA[", u) && l[2] < u)) {
				n.lastIndex = u + 1;
				continue;
			}
			let e = t.slice(u), a = r.exec(e) || i.exec(e);
			if (!a) {
				n.lastIndex = u + 1;
				continue;
			}
			d = u + a[0].length, n.lastIndex = d;
		}
		a += e.slice(o, u) + "[" + "a".repeat(d - u - 2) + "]", o = d;
	}
	return a + e.slice(o);
}
function sc(e) {
	let t = e;
	if (this.tokens.links && e.includes("[")) {
		let e = this.tokenizer.rules.inline.reflinkSearch, n = (t) => {
			let r = t.lastIndexOf("[");
			if (!Object.hasOwn(this.tokens.links, R(t.slice(r + 1, -1), this.options.pedantic))) return t;
			if (r > 1 && t.charAt(0) !== "!") {
				let i = t.slice(1, r - 1);
				if (a(l, this, rc).call(this, i)) return "[" + i.replace(e, n) + "][" + "a".repeat(t.length - r - 2) + "]";
			}
			return "[" + "a".repeat(t.length - 2) + "]";
		};
		t = t.replace(e, n);
	}
	return t = t.replace(this.tokenizer.rules.inline.anyPunctuationOutsideCode, (e, t, n) => n ? "+".repeat(e.length) : t ? t + e.slice(t.length, -t.length).replaceAll("`", "+") + t : e), t = a(l, this, oc).call(this, t, e), t = this.options.hooks?.emStrongMask?.call({ lexer: this }, t) ?? t;
}
function W(e) {
	let t = "Infinite loop on byte: " + e;
	if (this.options.silent) console.error(t);
	else throw Error(t);
}
function cc(e, t = !1) {
	let n;
	for (let r = 0; r < e.length; r++) {
		let i = e[r], a = i;
		if (i.type === "codespan" || i.type === "escape" || t && i.type === "text") {
			let e = I(i.text, !0);
			e !== i.text && (a = {
				...i,
				text: e
			});
		} else if (i.type === "link" && i.autolink) {
			let e = I(i.text, !0), t = i.tokens, n = t && (t.length === 1 && t[0].type === "text" && t[0].text === i.text ? e === i.text ? t : [{
				...t[0],
				text: e
			}] : cc(t, !0));
			(e !== i.text || n !== t) && (a = n === t ? {
				...i,
				text: e
			} : {
				...i,
				text: e,
				tokens: n
			});
		} else if ("tokens" in i && i.tokens) {
			let e = cc(i.tokens, t);
			e !== i.tokens && (a = {
				...i,
				tokens: e
			});
		}
		a === i ? n && n.push(i) : (n ||= e.slice(0, r)).push(a);
	}
	return n || e;
}
var G = class {
	constructor(e) {
		n(this, "options", void 0), n(this, "parser", void 0), this.options = e || m;
	}
	space(e) {
		return "";
	}
	code({ text: e, lang: t, escaped: n }) {
		let r = (t || "").trim().match(x.notSpaceStart)?.[0], i = e ? e.replace(x.endingNewline, "") + "\n" : "";
		return r ? "<pre><code class=\"language-" + I(r) + "\">" + (n ? i : I(i, !0)) + "</code></pre>\n" : "<pre><code>" + (n ? i : I(i, !0)) + "</code></pre>\n";
	}
	blockquote({ tokens: e }) {
		return `<blockquote>
${this.parser.parse(e)}</blockquote>
`;
	}
	html({ text: e }) {
		return e;
	}
	def(e) {
		return "";
	}
	heading({ tokens: e, depth: t }) {
		return `<h${t}>${this.parser.parseInline(e)}</h${t}>
`;
	}
	hr(e) {
		return "<hr>\n";
	}
	list(e) {
		let t = e.ordered, n = e.start, r = "";
		for (let t = 0; t < e.items.length; t++) {
			let n = e.items[t];
			r += this.listitem(n);
		}
		let i = t ? "ol" : "ul", a = t && n !== 1 ? " start=\"" + n + "\"" : "";
		return "<" + i + a + ">\n" + r + "</" + i + ">\n";
	}
	listitem(e) {
		return `<li>${this.parser.parse(e.tokens)}</li>
`;
	}
	checkbox({ checked: e }) {
		return "<input " + (e ? "checked=\"\" " : "") + "disabled=\"\" type=\"checkbox\"> ";
	}
	paragraph({ tokens: e }) {
		return `<p>${this.parser.parseInline(e)}</p>
`;
	}
	table(e) {
		let t = "", n = "";
		for (let t = 0; t < e.header.length; t++) n += this.tablecell(e.header[t]);
		t += this.tablerow({ text: n });
		let r = "";
		for (let t = 0; t < e.rows.length; t++) {
			let i = e.rows[t];
			n = "";
			for (let e = 0; e < i.length; e++) n += this.tablecell(i[e]);
			r += this.tablerow({ text: n });
		}
		return r &&= `<tbody>${r}</tbody>`, "<table>\n<thead>\n" + t + "</thead>\n" + r + "</table>\n";
	}
	tablerow({ text: e }) {
		return `<tr>
${e}</tr>
`;
	}
	tablecell(e) {
		let t = this.parser.parseInline(e.tokens), n = e.header ? "th" : "td";
		return (e.align ? `<${n} align="${e.align}">` : `<${n}>`) + t + `</${n}>
`;
	}
	strong({ tokens: e }) {
		return `<strong>${this.parser.parseInline(e)}</strong>`;
	}
	em({ tokens: e }) {
		return `<em>${this.parser.parseInline(e)}</em>`;
	}
	codespan({ text: e }) {
		return `<code>${I(e, !0)}</code>`;
	}
	br(e) {
		return "<br>";
	}
	del({ tokens: e }) {
		return `<del>${this.parser.parseInline(e)}</del>`;
	}
	link({ href: e, title: t, text: n, tokens: r, autolink: i }) {
		let a = i ? I(n, !0) : this.parser.parseInline(r), o = co(e);
		if (o === null) return a;
		e = I(o, i);
		let s = "<a href=\"" + e + "\"";
		return t && (s += " title=\"" + I(t) + "\""), s += ">" + a + "</a>";
	}
	image({ href: e, title: t, text: n, tokens: r }) {
		r && (n = this.parser.parseInline(cc(r), this.parser.textRenderer));
		let i = co(e);
		if (i === null) return I(n);
		e = i;
		let a = `<img src="${I(e)}" alt="${I(n)}"`;
		return t && (a += ` title="${I(t)}"`), a += ">";
	}
	text(e) {
		return "tokens" in e && e.tokens ? this.parser.parseInline(e.tokens) : "escaped" in e && e.escaped ? e.text : I(e.text);
	}
}, lc = class {
	constructor() {
		n(this, "parser", void 0);
	}
	strong({ text: e, tokens: t }) {
		return t ? this.parser.parseInline(t, this) : e;
	}
	em({ text: e, tokens: t }) {
		return t ? this.parser.parseInline(t, this) : e;
	}
	codespan({ text: e }) {
		return e;
	}
	del({ text: e, tokens: t }) {
		return t ? this.parser.parseInline(t, this) : e;
	}
	html({ text: e }) {
		return e;
	}
	text({ text: e }) {
		return e;
	}
	link({ text: e, tokens: t }) {
		return t ? this.parser.parseInline(t, this) : e;
	}
	image({ text: e, tokens: t }) {
		return t ? this.parser.parseInline(t, this) : e;
	}
	br() {
		return "\n";
	}
	checkbox({ raw: e }) {
		return e;
	}
}, K = class e {
	constructor(e) {
		n(this, "options", void 0), n(this, "renderer", void 0), n(this, "textRenderer", void 0), this.options = e || m, this.options.renderer = this.options.renderer || new G(), this.renderer = this.options.renderer, this.renderer.options = this.options, this.renderer.parser = this, this.textRenderer = new lc(), this.textRenderer.parser = this;
	}
	static parse(t, n) {
		return new e(n).parse(t);
	}
	static parseInline(t, n) {
		return new e(n).parseInline(t);
	}
	parse(e) {
		this.renderer.parser = this;
		let t = "";
		for (let n = 0; n < e.length; n++) {
			let r = e[n], i = this.options.extensions?.renderers;
			if (i && Object.hasOwn(i, r.type) && i[r.type]) {
				let e = r, n = i[e.type].call({ parser: this }, e);
				if (n !== !1 || ![
					"space",
					"hr",
					"heading",
					"code",
					"table",
					"blockquote",
					"list",
					"checkbox",
					"html",
					"def",
					"paragraph",
					"text"
				].includes(e.type)) {
					t += n === !1 ? "" : n ?? "";
					continue;
				}
			}
			let a = r;
			switch (a.type) {
				case "space":
					t += this.renderer.space(a);
					break;
				case "hr":
					t += this.renderer.hr(a);
					break;
				case "heading":
					t += this.renderer.heading(a);
					break;
				case "code":
					t += this.renderer.code(a);
					break;
				case "table":
					t += this.renderer.table(a);
					break;
				case "blockquote":
					t += this.renderer.blockquote(a);
					break;
				case "list":
					t += this.renderer.list(a);
					break;
				case "checkbox":
					t += this.renderer.checkbox(a);
					break;
				case "html":
					t += this.renderer.html(a);
					break;
				case "def":
					t += this.renderer.def(a);
					break;
				case "paragraph":
					t += this.renderer.paragraph(a);
					break;
				case "text":
					t += this.renderer.text(a);
					break;
				default: {
					let e = "Token with \"" + a.type + "\" type was not found.";
					if (this.options.silent) return console.error(e), "";
					throw Error(e);
				}
			}
		}
		return t;
	}
	parseInline(e, t = this.renderer) {
		t.parser = this;
		let n = "";
		for (let r = 0; r < e.length; r++) {
			let i = e[r], a = this.options.extensions?.renderers;
			if (a && Object.hasOwn(a, i.type) && a[i.type]) {
				let e = a[i.type].call({ parser: this }, i);
				if (e !== !1 || ![
					"escape",
					"html",
					"link",
					"image",
					"checkbox",
					"strong",
					"em",
					"codespan",
					"br",
					"del",
					"text"
				].includes(i.type)) {
					n += e === !1 ? "" : e ?? "";
					continue;
				}
			}
			let o = i;
			switch (o.type) {
				case "escape":
					n += t.text(o);
					break;
				case "html":
					n += t.html(o);
					break;
				case "link":
					n += t.link(o);
					break;
				case "image":
					n += t.image(o);
					break;
				case "checkbox":
					n += t.checkbox(o);
					break;
				case "strong":
					n += t.strong(o);
					break;
				case "em":
					n += t.em(o);
					break;
				case "codespan":
					n += t.codespan(o);
					break;
				case "br":
					n += t.br(o);
					break;
				case "del":
					n += t.del(o);
					break;
				case "text":
					n += t.text(o);
					break;
				default: {
					let e = "Token with \"" + o.type + "\" type was not found.";
					if (this.options.silent) return console.error(e), "";
					throw Error(e);
				}
			}
		}
		return n;
	}
}, q = (u = class {
	constructor(e) {
		n(this, "options", void 0), n(this, "block", void 0), this.options = e || m;
	}
	preprocess(e) {
		return e;
	}
	postprocess(e) {
		return e;
	}
	processAllTokens(e) {
		return e;
	}
	emStrongMask(e) {
		return e;
	}
	provideLexer(e = this.block) {
		return e ? U.lex : U.lexInline;
	}
	provideParser(e = this.block) {
		return e ? K.parse : K.parseInline;
	}
}, n(u, "passThroughHooks", new Set([
	"preprocess",
	"postprocess",
	"processAllTokens",
	"emStrongMask"
])), n(u, "passThroughHooksRespectAsync", new Set([
	"preprocess",
	"postprocess",
	"processAllTokens"
])), u), uc = new Set(["options", "parser"]), dc = new Set([
	"options",
	"rules",
	"lexer"
]), el = new Set(["options", "block"]);
function J(e, t) {
	if (Array.isArray(t)) for (let n = 0; n < t.length; n++) e.push(t[n]);
	else e.push(t);
}
function tl(e) {
	return (t, n) => {
		let r = { ...n }, i = {
			...this.defaults,
			...r
		}, o = a(f, this, nl).call(this, !!i.silent, !!i.async);
		if (this.defaults.async === !0 && r.async === !1) return o(Error("marked(): The async option was set to true by an extension. Remove async: false from the parse options object to return a Promise."));
		if (typeof t > "u" || t === null) return o(Error("marked(): input parameter is undefined or null"));
		if (typeof t != "string") return o(Error("marked(): input parameter is of type " + Object.prototype.toString.call(t) + ", string expected"));
		if (i.hooks && ((i.async || s(d, this) || i.hooks !== this.defaults.hooks) && Object.getPrototypeOf(i.hooks) === q.prototype && (i.hooks = Object.assign(Object.create(q.prototype), i.hooks)), i.hooks.options = i, i.hooks.block = e), i.async) return (async () => {
			let n = i.hooks ? await i.hooks.preprocess(t) : t, r = await (i.hooks ? await i.hooks.provideLexer(e) : e ? U.lex : U.lexInline)(n, i), a = i.hooks ? await i.hooks.processAllTokens(r) : r;
			i.walkTokens && await Promise.all(this.walkTokensWithExtensions(a, i.walkTokens, i.extensions));
			let o = await (i.hooks ? await i.hooks.provideParser(e) : e ? K.parse : K.parseInline)(a, i);
			return i.hooks ? await i.hooks.postprocess(o) : o;
		})().catch(o);
		let l = i.hooks;
		try {
			var u;
			l && (c(d, this, (u = s(d, this), ++u)), t = l.preprocess(t));
			let n = (i.hooks ? i.hooks.provideLexer(e) : e ? U.lex : U.lexInline)(t, i);
			i.hooks && (n = i.hooks.processAllTokens(n)), i.walkTokens && this.walkTokensWithExtensions(n, i.walkTokens, i.extensions);
			let r = (i.hooks ? i.hooks.provideParser(e) : e ? K.parse : K.parseInline)(n, i);
			return i.hooks && (r = i.hooks.postprocess(r)), r;
		} catch (e) {
			return o(e);
		} finally {
			var p;
			l && c(d, this, (p = s(d, this), --p));
		}
	};
}
function nl(e, t) {
	return (n) => {
		let r = n instanceof Error ? n : Error(String(n)), i = r.message + "\nPlease report this to https://github.com/markedjs/marked.";
		if (e) {
			let e = "<p>An error occurred:</p><pre>" + I(i, !0) + "</pre>";
			return t ? Promise.resolve(e) : e;
		}
		try {
			r.message = i;
		} catch {}
		if (t) return Promise.reject(r);
		throw r;
	};
}
var Y = new (d = new WeakMap(), f = new WeakSet(), class {
	constructor(...e) {
		i(this, f), o(this, d, 0), n(this, "defaults", p()), n(this, "options", this.setOptions), n(this, "parse", a(f, this, tl).call(this, !0)), n(this, "parseInline", a(f, this, tl).call(this, !1)), n(this, "Parser", K), n(this, "Renderer", G), n(this, "TextRenderer", lc), n(this, "Lexer", U), n(this, "Tokenizer", H), n(this, "Hooks", q), this.use(...e);
	}
	walkTokens(e, t) {
		return this.walkTokensWithExtensions(e, t, this.defaults.extensions);
	}
	walkTokensWithExtensions(e, t, n) {
		let r = [];
		for (let i of e) switch (J(r, t.call(this, i)), i.type) {
			case "table": {
				let e = i;
				for (let i of e.header) J(r, this.walkTokensWithExtensions(i.tokens, t, n));
				for (let i of e.rows) for (let e of i) J(r, this.walkTokensWithExtensions(e.tokens, t, n));
				break;
			}
			case "list": {
				let e = i;
				J(r, this.walkTokensWithExtensions(e.items, t, n));
				break;
			}
			default: {
				let e = i, a = n?.childTokens && Object.hasOwn(n.childTokens, e.type) ? n.childTokens[e.type] : void 0;
				a ? a.forEach((i) => {
					if (e[i]) {
						let a = e[i].flat(1 / 0);
						J(r, this.walkTokensWithExtensions(a, t, n));
					}
				}) : e.tokens && J(r, this.walkTokensWithExtensions(e.tokens, t, n));
			}
		}
		return r;
	}
	use(...e) {
		let t = this.defaults.extensions || {
			renderers: Object.create(null),
			childTokens: Object.create(null)
		};
		return e.forEach((e) => {
			let n = { ...e };
			if (n.async = this.defaults.async || n.async || !1, e.extensions && (e.extensions.forEach((e) => {
				if (!e.name) throw Error("extension name required");
				if ("renderer" in e && e.renderer) {
					let n = e.renderer, r = t.renderers[e.name];
					r ? t.renderers[e.name] = function(...e) {
						let t = n.apply(this, e);
						return t === !1 && (t = r.apply(this, e)), t;
					} : t.renderers[e.name] = n;
				}
				if ("tokenizer" in e && e.tokenizer) {
					if (!e.level || e.level !== "block" && e.level !== "inline") throw Error("extension level must be 'block' or 'inline'");
					let n = t[e.level];
					n ? n.unshift(e.tokenizer) : t[e.level] = [e.tokenizer], e.start && (e.level === "block" ? t.startBlock ? t.startBlock.push(e.start) : t.startBlock = [e.start] : e.level === "inline" && (t.startInline ? t.startInline.push(e.start) : t.startInline = [e.start]));
				}
				"childTokens" in e && e.childTokens && (t.childTokens[e.name] = e.childTokens);
			}), n.extensions = t), e.renderer) {
				let t = this.defaults.renderer || new G(this.defaults);
				for (let n in e.renderer) {
					if (!(n in t) || n in Object.prototype) throw Error(`renderer '${n}' does not exist`);
					if (uc.has(n)) continue;
					let r = n, i = e.renderer[r];
					if (i === void 0) continue;
					let a = t[r];
					t[r] = (...e) => {
						let n = i.apply(t, e);
						return n === !1 && (n = a.apply(t, e)), n === !1 ? "" : n ?? "";
					};
				}
				n.renderer = t;
			}
			if (e.tokenizer) {
				let t = this.defaults.tokenizer || new H(this.defaults);
				for (let n in e.tokenizer) {
					if (!(n in t) || n in Object.prototype) throw Error(`tokenizer '${n}' does not exist`);
					if (dc.has(n)) continue;
					let r = n, i = e.tokenizer[r];
					if (i === void 0) continue;
					let a = t[r];
					t[r] = (...e) => {
						let n = i.apply(t, e);
						return n === !1 && (n = a.apply(t, e)), n;
					};
				}
				n.tokenizer = t;
			}
			if (e.hooks) {
				let t = this.defaults.hooks || new q();
				for (let n in e.hooks) {
					if (!(n in t) || n in Object.prototype) throw Error(`hook '${n}' does not exist`);
					if (el.has(n)) continue;
					let r = n, i = e.hooks[r];
					if (i === void 0) continue;
					let a = t[r];
					if (q.passThroughHooks.has(n)) {
						let e = q.passThroughHooksRespectAsync.has(n);
						t[r] = function(n) {
							let r = (this && typeof this == "object" ? "options" in this && this.options ? this : "lexer" in this ? this.lexer?.options?.hooks : void 0 : void 0) ?? t;
							if (e && r.options.async) return (async () => {
								let e = await i.call(r, n);
								return a.call(r, e);
							})();
							let o = i.call(r, n);
							return a.call(r, o);
						};
					} else t[r] = function(...e) {
						let n = this && typeof this == "object" && this.options ? this : t;
						if (n.options.async) return (async () => {
							let t = await i.apply(n, e);
							return t === !1 && (t = await a.apply(n, e)), t;
						})();
						let r = i.apply(n, e);
						return r === !1 && (r = a.apply(n, e)), r;
					};
				}
				n.hooks = t;
			}
			if (e.walkTokens) {
				let t = this.defaults.walkTokens, r = e.walkTokens;
				n.walkTokens = function(e) {
					let n = [];
					return J(n, r.call(this, e)), t && J(n, t.call(this, e)), n;
				};
			}
			this.defaults = {
				...this.defaults,
				...n
			};
		}), this;
	}
	setOptions(e) {
		return this.defaults = {
			...this.defaults,
			...e
		}, this;
	}
	lexer(e, t) {
		return U.lex(e, t ?? this.defaults);
	}
	parser(e, t) {
		return K.parse(e, t ?? this.defaults);
	}
})();
function X(e, t) {
	return Y.parse(e, t);
}
X.options = X.setOptions = function(e) {
	return Y.setOptions(e), X.defaults = Y.defaults, h(X.defaults), X;
}, X.getDefaults = p, X.defaults = m, X.use = function(...e) {
	return Y.use(...e), X.defaults = Y.defaults, h(X.defaults), X;
}, X.walkTokens = function(e, t) {
	return Y.walkTokens(e, t);
}, X.parseInline = function(e, t) {
	return Y.parseInline(e, t);
}, X.Parser = K, X.parser = K.parse, X.Renderer = G, X.TextRenderer = lc, X.Lexer = U, X.lexer = U.lex, X.Tokenizer = H, X.Hooks = q, X.parse = X, X.options, X.setOptions, X.walkTokens, X.parseInline, K.parse, U.lex;
var rl = "ꚠ", il = "ꚡ", al = /\*+(?:(?:[\p{Zs}\p{Pd}\t./_+@,()]{1,2}|%20)\*+)*/gu, ol = 4, sl = /^(?:[.,;:!?)\]"'”»]*(?:\s|$)|[。、，）])/, cl = /(?:^|\s)["'“«([+]?$/, ll = /^\*{6}(?: \*{4}){2,} \*{3,6}$/, ul = (e) => e.replaceAll("*", "ꙮ");
function dl(e, t, n) {
	if (e === "*" && !t.trim()) return e;
	if (ll.test(e)) return `**${ul(e.slice(2, -2))}**`;
	let r = e.includes("*".repeat(ol)), i = (t.replace(/^\s*\* /, "").match(/\*+/g)?.length ?? 0) % 2 == 1, a = !cl.test(t.slice(-2)) && (!r || i), o = !sl.test(n) && !(r && /^\p{Nd}/u.test(n)), s = a && /^\*{1,3}(?!\*)/.exec(e)?.[0] || "", c = o && /(?:^|[^*])(\*{1,3})$/.exec(e.slice(s.length))?.[1] || "", l = e.slice(s.length, e.length - c.length);
	if (!r && (s || c) && (l.match(/\*+/g)?.length ?? 0) < 2) return e;
	let u = !i && !s && /^[ .-]?\p{Nd}[\p{Nd} ]{2,3}\p{Nd}(\*{1,3})(?![*\p{L}\p{N}])/u.exec(n)?.[1] || "", d = l.startsWith(u + "*".repeat(ol)) ? u : "";
	return s + d + ul(l.slice(d.length)) + c;
}
function eu(e) {
	let t = "";
	for (let { 0: n, index: r } of e.matchAll(al)) t += e.slice(t.length, r), t += t.endsWith("\\") ? n : dl(n, t, e.slice(r + n.length));
	return t + e.slice(t.length);
}
function tu(e) {
	return Z(e) === e ? e.replace(/\b[A-Za-z]:\\[^\s\u2060]*|¯\\_/g, (e) => e.replaceAll("\\", rl)).replace(/__[a-z]+__(?=\.[a-z]|\()/g, (e) => e.replaceAll("_", il)).split("\n").map(eu).join("\n") : null;
}
var Z = (e) => e.replaceAll("ꙮ", "*").replaceAll(rl, "\\").replaceAll(il, "_"), nu = 1e3, ru = 16, iu = RegExp("^(?:https?://|www\\.)[!#-;=?-_a-~ꙮ]+", "i"), au = /^\s*# +\d+(?:\s|$)/, ou = "*_`[]()#+-.!", Q = () => void 0, su = class extends H {
	constructor(...e) {
		super(...e), this.code = Q, this.blockquote = Q, this.html = Q, this.def = Q, this.table = Q, this.lheading = Q, this.tag = Q, this.reflink = Q, this.del = Q;
	}
	hr(e) {
		return /^ {0,3}---/.test(e) ? super.hr(e) : void 0;
	}
	url(e) {
		let t = iu.exec(e)?.[0];
		return t ? {
			type: "link",
			raw: t,
			href: "",
			text: t,
			tokens: []
		} : void 0;
	}
	emStrong(e, t, n = "") {
		if (n === "*" || /[a-z\d]/i.test(n) && /^\*[^*]/.test(e)) return;
		let [r, i] = /^\*\*([^\s*`][^\n*`]*\p{P})\*\*(?=\p{L})/u.exec(e) ?? [], a = r && i ? {
			type: "strong",
			raw: r,
			text: i,
			tokens: this.lexer.inlineTokens(i)
		} : super.emStrong(e, t, n);
		return a?.raw.includes("****") ? void 0 : a;
	}
}, cu = (e) => new U({
	gfm: !0,
	tokenizer: new su()
}).lex(e);
function $(e, t) {
	if (t > ru) throw RangeError("Markdown is nested too deeply");
	let n = [];
	for (let r of e.flatMap((e) => uu(e, t + 1))) {
		let e = n.at(-1);
		typeof r == "string" && typeof e == "string" ? n[n.length - 1] = e + r : n.push(r);
	}
	return n;
}
var lu = ({ title: e }) => e ? [` (${e})`] : [];
function uu(e, t) {
	switch (e.type) {
		case "space": return [];
		case "paragraph": return [{
			tag: "p",
			children: $(e.tokens, t)
		}];
		case "hr": return [{
			tag: "hr",
			children: []
		}];
		case "heading": return au.test(e.raw) ? [{
			tag: "p",
			children: [e.raw.trim()]
		}] : [{
			tag: "p",
			children: e.text ? [{
				tag: "strong",
				children: $(e.tokens, t)
			}] : [e.raw]
		}];
		case "strong":
		case "em": return [{
			tag: e.type,
			children: $(e.tokens, t)
		}];
		case "codespan": return [{
			tag: "code",
			children: [e.text]
		}];
		case "code": return [{
			tag: "pre",
			children: [e.lang?.includes(" ") ? `${e.lang}
${e.text}` : e.text]
		}];
		case "list": return [ed(e, t)];
		case "link": return e.href && e.text ? [{
			tag: "a",
			href: e.href,
			children: $(e.tokens, t)
		}, ...lu(e)] : [e.raw];
		case "image": return [{
			tag: "a",
			href: e.href,
			children: [e.text || e.href]
		}, ...lu(e)];
		case "text": return e.tokens ? $(e.tokens, t) : [e.raw];
		case "escape": return [ou.includes(e.text) ? e.text : e.raw];
		case "br": return ["\n"];
		default: return [e.raw];
	}
}
var du = new RegExp(String.raw`^\s*(?:[-+] +[\p{Nd}\p{Sc}]|\+ +[(${"ꙮ"}])`, "u");
function ed({ ordered: e, items: t, raw: n }, r) {
	if (t.length === 1 && !t[0]?.text || t.every((e) => du.test(e.raw) && (t.length === 1 || e.raw.trimStart().startsWith("+")))) return {
		tag: "p",
		children: [n]
	};
	let i = t.map((t) => ({
		tag: "li",
		children: $(t.tokens, r),
		...e ? { value: Number.parseInt(t.raw, 10) } : {}
	})), [a, o] = i;
	if (a?.value !== void 0 && a.value === o?.value) for (let e of i.slice(1)) delete e.value;
	return {
		tag: e ? "ol" : "ul",
		children: i
	};
}
var td = (e) => typeof e == "string" || e.tag === "p" && e.children.every((e) => typeof e == "string");
function nd(e) {
	return typeof e == "string" ? Z(e) : {
		...e,
		children: e.children.map(nd),
		...e.href ? { href: Z(e.href) } : {}
	};
}
function rd(e) {
	if ((e.match(/[*_`[]|(?:[-+]|\d[.)])\s/g)?.length ?? 0) > nu) return null;
	let t = tu(e);
	if (t === null || /^[\s-]*$/.test(e)) return null;
	try {
		let e = $(cu(t), 0);
		return e.every(td) && !/\\[*_`[\]]/.test(t) ? null : e.map(nd);
	} catch {
		return null;
	}
}
function id(e, t, n, r) {
	let [i, a, o] = [
		"",
		0,
		0
	], s = (t) => {
		let c = ad(t, n, r), l = t.type === "list" ? t.items : "tokens" in t ? t.tokens : void 0;
		if (c === null && l?.length) {
			for (let e of l) s(e);
			return;
		}
		let u = c === null ? t.raw : t.raw.trim(), d = e.indexOf(u, o);
		d < 0 || (o = d + u.length, c !== null && ([i, a] = [i + e.slice(a, d) + c, o]));
	};
	for (let e of t) s(e);
	return i + e.slice(a);
}
function ad(e, t, n) {
	let r = (e, n) => t === "whatsapp" ? e + n + e : n, i = (e, r = n) => id(e.text, e.tokens, t, r);
	switch (e.type) {
		case "heading":
		case "strong": return !e.text || au.test(e.raw) ? null : r(n ? "" : "*", i(e, !0));
		case "em": return r("_", i(e));
		case "codespan": return t === "whatsapp" ? null : e.text;
		case "code": return e.lang?.includes(" ") ? null : r("```", e.text);
		case "link":
		case "image": {
			if (!/^!?\[/.test(e.raw) || !e.href || e.type === "link" && !e.text) return null;
			let t = e.href.replace(/^mailto:/, "");
			return (e.text && e.text !== t ? `${i(e)} (${t})` : t) + lu(e).join("");
		}
		case "escape": return ou.includes(e.text) ? e.text : null;
		default: return null;
	}
}
function od(e, t) {
	let n = rd(e) && tu(e);
	return n ? Z(id(n, cu(n), t, !1)) : e;
}
export { rd as parse, od as toMarkup };
