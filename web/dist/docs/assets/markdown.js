// \0@oxc-project+runtime@0.164.0/helpers/esm/typeof.js
function p(e) {
	"@babel/helpers - typeof";
	return p = typeof Symbol == "function" && typeof Symbol.iterator == "symbol" ? function(e) {
		return typeof e;
	} : function(e) {
		return e && typeof Symbol == "function" && e.constructor === Symbol && e !== Symbol.prototype ? "symbol" : typeof e;
	}, p(e);
}
// \0@oxc-project+runtime@0.164.0/helpers/esm/defineProperty.js
function b(e, t, n) {
	return (t = (
	// \0@oxc-project+runtime@0.164.0/helpers/esm/toPropertyKey.js
	function(e) {
		var t = (
		// \0@oxc-project+runtime@0.164.0/helpers/esm/toPrimitive.js
		function(e, t) {
			if (p(e) != "object" || !e) return e;
			var n;
			if (typeof Symbol < "u" && (n = e[Symbol.toPrimitive]) !== void 0) {
				var r = n.call(e, t);
				if (p(r) != "object") return r;
				throw TypeError("@@toPrimitive must return a primitive value.");
			}
			return String(e);
		})(e, "string");
		return p(t) == "symbol" ? t : t + "";
	})(t)) in e ? Object.defineProperty(e, t, {
		value: n,
		enumerable: !0,
		configurable: !0,
		writable: !0
	}) : e[t] = n, e;
}
// \0@oxc-project+runtime@0.164.0/helpers/esm/checkPrivateRedeclaration.js
function x(e, t) {
	if (t.has(e)) throw TypeError("Cannot initialize the same private elements twice on an object");
}
// \0@oxc-project+runtime@0.164.0/helpers/esm/classPrivateMethodInitSpec.js
function T(e, t) {
	x(e, t), t.add(e);
}
// \0@oxc-project+runtime@0.164.0/helpers/esm/classPrivateFieldInitSpec.js
function i(e, t, n) {
	x(e, t), t.set(e, n);
}
// \0@oxc-project+runtime@0.164.0/helpers/esm/assertClassBrand.js
function a(e, t, n) {
	if (typeof e == "function" ? e === t : e.has(t)) return arguments.length < 3 ? t : n;
	throw TypeError("Private element is not present on this object");
}
// \0@oxc-project+runtime@0.164.0/helpers/esm/classPrivateFieldSet2.js
function o(e, t, n) {
	return e.set(a(e, t), n), n;
}
// \0@oxc-project+runtime@0.164.0/helpers/esm/classPrivateFieldGet2.js
function s(e, t) {
	return e.get(a(e, t));
}
// node_modules/marked/lib/marked.esm.js
var c, l, u, d, f, e, m, h;
function g() {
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
var _ = g();
function v(e) {
	_ = e;
}
function y(e) {
	let t = e || _;
	return Object.isExtensible(t) ? t : { ...t };
}
var t = { exec: () => null };
function n(e) {
	let t = [];
	return (n) => {
		let r = Math.max(0, Math.min(3, n - 1)), i = t[r];
		return i || (i = e(r), t[r] = i), i;
	};
}
var S = /(^|[^\[])\^/g;
function C(e, t = "") {
	let n = typeof e == "string" ? e : e.source, r = {
		replace: (e, t) => {
			let i = typeof t == "string" ? t : t.source;
			return i = i.replace(S, "$1"), n = n.replace(e, i), r;
		},
		getRegex: () => new RegExp(n, t)
	};
	return r;
}
var w = ((e = "") => {
	try {
		return !!RegExp("(?<=1)(?<!1)" + e);
	} catch {
		return !1;
	}
})(), r = /(?!-[ \t])(?:\|[ \t]*)?:?-+:?[ \t]*(?:\|[ \t]*:?-+:?[ \t]*)*(?:\|[ \t]*)?/, E = C(/^ *([^\n ][^\n]*)\n {0,3}(delimiter)/).replace("delimiter", r).getRegex(), D = /\[[\t\fxX\p{Z}]\]/u, O = /[hH][tT][tT][pP][sS]?|[fF][tT][pP]/, k = /(?:[\w-]+\.){0,10}?[a-zA-Z0-9-]*_(?:[\w-]*\.[\w-]+|[\w-]+|(?=[^\s<]))(?!\.?[\w-])/, A = "address|article|aside|base|basefont|blockquote|body|caption|center|col|colgroup|dd|details|dialog|dir|div|dl|dt|fieldset|figcaption|figure|footer|form|frame|frameset|h[1-6]|head|header|hr|html|iframe|legend|li|link|main|menu|menuitem|nav|noframes|ol|optgroup|option|p|param|search|section|summary|table|tbody|td|tfoot|th|thead|title|tr|track|ul", j = "script|pre|style|textarea", M = /\((?:\\[\s\S]|[^\\\(\)]+(?![^\\\(\)])|\((?:\\[\s\S]|[^\\\(\)]+(?![^\\\(\)]))*\))*\)/, ee = /<(?! )(?:[^<>]*?>|(?=[^<>]*<))/, te = {
	codeRemoveIndent: /^(?: {0,3}\t| {1,4})/gm,
	codeTrailingBlankLine: /\n[ \t]+$/,
	listInterruptsParagraph: /^ {0,3}(?:[*+-]|0{0,8}1[.)])[ \t]+[^ \t\n]/,
	tabIndentedLine: /\n *\t/,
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
	onlyMarkers: /^[-*+>\d.) \t]*[-*+>.)][ \t]*$/,
	listSetextUnderline: /^ {0,3}(?:=+|-+)[ \t]*$/,
	setextContinuationIndent: /\n[ \t]+/g,
	listReplaceNesting: /^ {1,4}(?=( {4})*[^ ])/g,
	listIsTask: C(/^marker[ \t]+[^ \t\n]/, "u").replace("marker", D).getRegex(),
	listReplaceTask: C(/^marker[ \t]+/, "u").replace("marker", D).getRegex(),
	listTaskCheckbox: D,
	anyLine: /\n.*\n/,
	hrefBrackets: /^<([^\n]*)>$/,
	tableHeader: C(/^header(?:\n|$)/).replace("header", E).getRegex(),
	tableDelimiter: /[:|]/,
	tableDelimiterRow: C(/^(?=[- \t]*[:|])[ \t]*delimiter$/).replace("delimiter", r).getRegex(),
	tableContent: /[^ \t\r\n]/,
	tableRowBlankLine: /\n[ \t]*$/,
	tableAlignChars: /^\||\|[ \t]*$/g,
	tableAlignRight: /^[ \t]*-+:[ \t]*$/,
	tableAlignCenter: /^[ \t]*:-+:[ \t]*$/,
	tableAlignLeft: /^[ \t]*:-+[ \t]*$/,
	startATag: /^<a[ \t\n\f]/i,
	endATag: /^<\/a[ \t\n\f]*>/i,
	startPreScriptTag: /^<(pre|code|kbd|script)(\s|>)/i,
	endPreScriptTag: /^<\/(pre|code|kbd|script)(\s|>)/i,
	startAngleBracket: /^</,
	endAngleBracket: />$/,
	bracketOrBacktick: /[`[\]]/,
	pedanticHrefTitle: /^([^'"]*[^\s])\s+(['"])(.*)\2/,
	unicodeAlphaNumeric: /[\p{L}\p{N}\p{M}\p{Cf}]/u,
	backtickRunOrEscape: /`+|\\([\p{P}\p{S}])/gu,
	codeSpanBoundary: C(/\\[\p{P}\p{S}]|`+|html|\[|\](?:destination)?/u, "gu").replace("html", ee).replace("destination", M).getRegex(),
	numericCharacterReference: /&#(?:(\d{1,7})|[Xx]([A-Fa-f0-9]{1,6}));/,
	numericCharacterReferenceOrAmpersand: /&#(?:(\d{1,7})|[Xx]([A-Fa-f0-9]{1,6}));|&(?!(#\d{1,7}|#[Xx][a-fA-F0-9]{1,6}|\w+);)/g,
	escapeTest: /[&<>"']/,
	escapeReplace: /[&<>"']/g,
	escapeTestNoEncode: /[<>"']|&(?!(#\d{1,7}|#[Xx][a-fA-F0-9]{1,6}|\w+);)/,
	escapeReplaceNoEncode: /[<>"']|&(?!(#\d{1,7}|#[Xx][a-fA-F0-9]{1,6}|\w+);)/g,
	caret: S,
	percentDecode: /%25/g,
	unchangedUrl: /^[\w\-.!~*'();/?:@&=+$,#%]*$/,
	percentDecodeHex: /%25(?=[0-9a-fA-F]{2})/g,
	findPipe: /\|/g,
	splitPipe: / \|/,
	slashPipe: /\\\|/g,
	carriageReturn: /\r\n|\r/g,
	spaceLine: /^ +$/gm,
	notSpaceStart: /^\S*/,
	endingNewline: /\n$/,
	listItemRegex: (e) => RegExp(`^( {0,3}${e})((?:[	 ][^\\n]*)?(?:\\n|$))`),
	nextBulletRegex: n((e) => RegExp(`^ {0,${e}}(?:[*+-]|\\d{1,9}[.)])((?:[ 	][^\\n]*)?(?:\\n|$))`)),
	hrRegex: n((e) => RegExp(`^ {0,${e}}((?:-[ 	]*){3,}|(?:_[ 	]*){3,}|(?:\\*[ 	]*){3,})(?:\\n+|$)`)),
	fencesBeginRegex: n((e) => RegExp(`^ {0,${e}}(?:\`{3,}(?=[^\`\\n]*(?:\\n|$))|~~~)`)),
	headingBeginRegex: n((e) => RegExp(`^ {0,${e}}#{1,6}(?:[ \\t\\n]|$)`)),
	pedanticHeadingBeginRegex: n((e) => RegExp(`^ {0,${e}}#`)),
	htmlBeginRegex: n((e) => C(/^ {0,indent}(?:<\/?(?:tag)(?:[ \t]+|\n|$|\/?>)|<(?:(?:rawTag)(?:[\s>]|$)|!--)|<\?|<![A-Za-z]|<!\[CDATA\[)/, "i").replace("indent", String(e)).replace("tag", A).replace("rawTag", j).getRegex()),
	blockquoteBeginRegex: n((e) => RegExp(`^ {0,${e}}>`)),
	nestedContainerMarkers: /^(?: {0,3}(?:(?:[*+-]|\d{1,9}[.)])[ \t]+|>[ \t]?))+/,
	listHtmlBlockStart: C(/^ {0,3}(?:(<(?:rawTag)(?:[\s>]|$))|(<!--)|(<\?)|(<![A-Za-z])|(<!\[CDATA\[))/, "i").replace("rawTag", j).getRegex(),
	listHtmlBlockEnds: [
		C(/<\/(?:rawTag)>/, "i").replace("rawTag", j).getRegex(),
		/-->/,
		/\?>/,
		/>/,
		/\]\]>/
	],
	nestedListMarkerSpace: /^([*+-]|\d{1,9}[.)])[ \t]+/,
	listTextInterrupt: /^(?:[><]|#{1,6}(?:[ \t]|$)|```|~~~|(?:[*+-]|\d{1,9}[.)])(?:[ \t]|$)|(?:=+|-+)[ \t]*$|(?:[-*_][ \t]*){3,}$)|\|/,
	urlStart: C(/(?:protocol):\/\/|www\./, "g").replace("protocol", O).getRegex(),
	urlDomain: C(/(?!invalidDomain)[a-zA-Z0-9\-]/, "y").replace("invalidDomain", k).getRegex(),
	notBeforeProtocol: /[a-zA-Z]/,
	notBeforeWww: /[^\s*_~(]/,
	urlEnd: /[\s<]|$/g,
	urlEndOrDelimiter: /([\s<]|$)|[*~]|_(?![a-zA-Z0-9])|[^a-zA-Z0-9]_/g,
	urlDelimiters: /[*_~]/g,
	orderedListText: /^ {0,3}\d{1,9}[.)][ \t]+[^ \t\n]/
}, ne = /^(?:[ \t]*(?:\n|$))+/, re = /^((?: {4}| {0,3}\t)[^\n]+(?:\n(?:[ \t]*(?:\n|$))*)?)+/, ie = /^ {0,3}(`{3,}(?=[^`\n]*(?:\n|$))|~{3,})([^\n]*)(?:\n|$)(?:|([\s\S]*?)(?:\n|$))(?: {0,3}(?:(?=`)\1`*|(?=~)\1~*)[ \t]*(?=\n|$)|$)/, N = /^ {0,3}((?:-[\t ]*){3,}|(?:_[ \t]*){3,}|(?:\*[ \t]*){3,})(?:\n+|$)/, P = /^ {0,3}(#{1,6})(?=[ \t\n]|$)([^\n]*)(?:\n+|$)/, F = / {0,3}#{1,6}(?:[ \t\n]|$)/, I = / {0,3}(?:[*+-]|\d{1,9}[.)])/, ae = / {0,3}(?:`{3,}(?=[^`\n]*(?:\n|$))|~~~)[^\n]*(?:\n|$)/, oe = (e) => e.replace(/[a-z]/g, (e) => `[${e}${e.toUpperCase()}]`), se = (e) => C(" {0,3}(?:</?(?:tag)(?:[ \\t]+|\\n|/?>tagAtEnd)|<(?:(?:rawText)(?:[\\s>]|$)|!--)|<\\?|<![A-Za-z]|<!\\[CDATA\\[)").replace("tagAtEnd", e ? "" : "|$").replace("tag", e ? A + "|meta" : oe(A)).replace("rawText", e ? j : oe(j)).getRegex(), ce = se(!1), le = se(!0), ue = /^(?!bull |blockCode|fences|blockquote|heading|html)(lineChar+(?:\n(?![ \t]*\n|listInterrupt|fences|blockquote|heading|hr|html)lineChar+)*?)\n {0,3}(=+|-+)[ \t]*(?:\n+|$)/, de = (e, t, n = te.listInterruptsParagraph, r = ce) => C(e).replace(/listInterrupt/g, n).replace(/bull/g, I).replace(/blockCode/g, /(?: {4}| {0,3}\t)/).replace(/fences/g, / {0,3}(?:`{3,}(?=[^`\n]*(?:\n|$))|~{3,})/).replace(/blockquote/g, / {0,3}>/).replace(/heading/g, t).replace(/hr/g, / {0,3}(?:(?:-[\t ]*){3,}|(?:_[ \t]*){3,}|(?:\*[ \t]*){3,})(?:\n+|$)/).replace(/html/g, r).getRegex(), fe = de(C(ue).replace(/lineChar/g, /[^\n]/).getRegex(), F), pe = /^(?!listInterrupt|fences|blockquote|heading|html)([^\n]+(?:\n(?![ \t]*\n|listInterrupt|fences|blockquote|heading|hr|html)[^\n]+)*?)\n {0,3}(=+|-+)[ \t]*(?:\n+|$)/, me = /^(?:bull |blockCode)/, he = /^(?:[ \t]*(?:\n|$)|listInterrupt|fences|blockquote|heading|hr|html)/, ge = /\n(?:[ \t]*\n|listInterrupt|fences|blockquote|heading|hr|html)/, _e = /\n(?:listInterrupt|fences|blockquote|heading|hr|html| {0,3}(?:=+|-+)[ \t]*(?:\n|$))/, L = {
	emailLocalChar: /[A-Za-z0-9._+-]/,
	emailLocalRun: /^(?:[A-Za-z0-9._+-]|\\[._+-])+/,
	startsWithEmailEscape: /^\\[._+-]/,
	...te,
	lheadingStartBlocker: de(me, F),
	lheadingLineInterrupt: de(he, F),
	lheadingContInterrupt: de(ge, F),
	defInterrupt: de(_e, F)
}, et = /^([^\n]+(?:\n(?!hr|heading|lheading|blockquote|fences|list|html|table|[ \t]+(?:\n|$))[^\n]+)*)/, tt = /^[^\n]+/, nt = /(?![ \t\n]*\])(?:\\[\s\S]|[^\[\]\\\n]+(?![^\[\]\\\n])|\n(?![ \t]*\n))+/, rt = /(?!\s*\])(?:\\[\s\S]|[^\[\]\\\n]+(?![^\[\]\\\n])|\n(?![ \t]*\n))+/, it = C(/^ {0,3}\[(label)\]:[ \t]*(?:\n[ \t]*)?([^<\x00-\x20\x7f][^\x00-\x20\x7f]*|<(?:\\.|[^\n<>\\]+(?![^\n<>\\]))*>)(?:(?:[ \t]+(?:\n[ \t]*)?|[ \t]*\n[ \t]*)(title))?[ \t]*(?:\n+|$)/).replace("label", nt).replace("title", C(/(?:"(?:esc|[^"\\\n]|nl)*"|'(?:esc|[^'\\\n]|nl)*'|\((?:esc|[^()\\\n]|nl)*\))/).replace(/esc/g, /\\[^\n]|\\(?=\n)/).replace(/nl/g, /\n(?![ \t]*\n)/).getRegex()).getRegex(), at = C(/^(bull)([ \t][^\n]*?)?(?:\n|$)/).replace(/bull/g, I).getRegex(), ot = /<!--(?:-?>|[\s\S]*?(?:-->|$))/, st = /[ \t]+[a-zA-Z:_][\w.:-]*(?:[ \t]*=[ \t]*"[^"\n]*"|[ \t]*=[ \t]*'[^'\n]*'|[ \t]*=[ \t]*[^ \t-\r"'=<>`]+)?/, ct = C("^ {0,3}(?:<(rawTag)(?:[\\s>]|$)[\\s\\S]*?(?:</(?:rawTag)>[^\\n]*\\n*|$)|comment[^\\n]*(\\n+|$)|<(?=\\?)[\\s\\S]*?(?:\\?>[^\\n]*\\n*|$)|<![A-Z][\\s\\S]*?(?:>[^\\n]*\\n*|$)|<!\\[CDATA\\[[\\s\\S]*?(?:\\]\\]>[^\\n]*\\n*|$)|</?(tag)(?:[ \\t]+|(?=\\n)|/?>|$)[\\s\\S]*?(?:(?:\\n[ 	]*)+\\n|$)|<(?!(?:rawTag)(?![a-z0-9-]))([a-z][a-z0-9-]*)(?:attribute)*?[ \\t]*/?>(?=[ \\t]*(?:\\n|$))[\\s\\S]*?(?:(?:\\n[ 	]*)+\\n|$)|</[a-z][a-z0-9-]*[ \\t]*>(?=[ \\t]*(?:\\n|$))[\\s\\S]*?(?:(?:\\n[ 	]*)+\\n|$))", "i").replace("comment", ot).replace("tag", A).replace(/rawTag/g, j).replace("attribute", st).getRegex(), lt = (e, t = F, n = !1, r = ce) => C(et).replace("hr", N).replace("heading", t).replace("|lheading", "").replace(n ? "table" : "|table", n ? L.tableHeader : "").replace("blockquote", " {0,3}>").replace("fences", ae).replace("list", e).replace("html", r).getRegex(), ut = lt(L.listInterruptsParagraph), dt = lt(L.listInterruptsParagraph, F, !0);
function ft(e) {
	return e === dt ? ut : e;
}
var pt = C(/bull(?:[ \t]|\n|$)/).replace("bull", I).getRegex(), mt = lt(pt), ht = / {0,3}> ?(?:(?!blank)(paragraph)|[^\n]*)(?:\n|$)/, gt = (e) => C(/^(first)(?:next)*/).replace("first", C(ht).replace("blank", /[ \t]*(?:\n|$)| {4}/).getRegex()).replace("next", C(ht).replace("blank", /[ \t]*(?:\n|$)/).getRegex()).replace(/paragraph/g, e).getRegex(), _t = {
	blockquote: gt(mt),
	code: re,
	def: it,
	fences: ie,
	heading: P,
	hr: N,
	html: ct,
	lheading: fe,
	lheadingAfterDef: de(pe, F),
	list: at,
	newline: ne,
	paragraph: ut,
	table: t,
	text: tt
}, en = C(/ {0,3}<(?:(?!(?:rawTag)(?![a-z0-9-]))[a-z][a-z0-9-]*(?:attribute)*?[ \t]*\/?|\/[a-z][a-z0-9-]*[ \t]*)>[ \t]*(?:\n|$)/, "i").replace("rawTag", j).replace("attribute", st).getRegex(), tn = C(/^header(?:\n((?:(?![ \t]*(?:\n|\|[ \t]*(?:\n|$))|hr|heading|blockquote|code|fences|list|html|tagLine)[^\n]*(?:\n|$))*)\n*|$)/, "i").replace("header", E).replace("hr", N).replace("heading", F).replace("blockquote", " {0,3}>").replace("code", "(?: {4}| {0,3}	)[^\\n]").replace("fences", ae).replace("list", pt).replace("html", ce).replace("tagLine", en).getRegex(), nn = {
	..._t,
	table: tn,
	paragraph: dt
}, rn = / {0,3}#{1,6}(?:\s|$)/, an = de(C(ue).replace(/lineChar/g, /./).getRegex(), rn, /bull /, le), on = {
	..._t,
	blockquote: gt(lt(pt, rn, !1, le)),
	html: C("^ *(?:comment(?: *\\n|\\s*$)|<(tag)[\\s\\S]+?</\\1>(?: *\\n{2,}|\\s*$)|<tag(?:\"[^\"]*\"|'[^']*'|\\s[^'\"/>\\s]*)*?/?>(?: *\\n{2,}|\\s*$))").replace("comment", ot).replace(/tag/g, "(?!(?:a|em|strong|small|s|cite|q|dfn|abbr|data|time|code|var|samp|kbd|sub|sup|i|b|u|mark|ruby|rt|rp|bdi|bdo|span|br|wbr|ins|del|img)\\b)\\w+(?!:|[^\\w\\s@]*@)\\b").getRegex(),
	def: /^ *\[([^\]]+)\]: *<?([^\s>]+)>?(?: +(["(][^\n]+[")]))? *(?:\n+|$)/,
	heading: /^(#{1,6})(.*)(?:\n+|$)/,
	fences: t,
	lheading: /^(.+?)\n {0,3}(=+|-+) *(?:\n+|$)/,
	paragraph: C(et).replace("hr", N).replace("heading", " *#{1,6} *[^\n]").replace("|table", "").replace("blockquote", " {0,3}>").replace("|fences", "").replace("|list", "").replace("|html", "").replace("lheading", an).getRegex()
}, sn = /^\\([!"#$%&'()*+,\-./:;<=>?@\[\]\\^_`{|}~])/, cn = /^(`+)([^`]|[^`][\s\S]*?[^`])\1(?!`)/, ln = /^( {2,}|\\)\n(?![ \t\n]*$)[ \t]*/, un = /^(`+|[^`])(?:(?= {2,}\n)|[\s\S]*?(?:(?=[\\<!\[`*_]|\b_|$)|[^ ](?= {2,}\n)))/, dn = /[\p{P}\p{S}]/u, fn = /[\s\p{P}\p{S}]/u, pn = /[^\s\p{P}\p{S}]/u, mn = C(/^((?![*_])punctSpace)/, "u").replace(/punctSpace/g, fn).getRegex(), hn = /[\p{Pi}\p{Ps}"']/u, gn = /(?!~)[\p{P}\p{S}]/u, _n = /(?!~)[\s\p{P}\p{S}]/u, er = /(?:[^\s\p{P}\p{S}]|~)/u, tr = C(/link|precode-code|html/, "g").replace("link", /\[(?:[^\[\]`]+(?![^\[\]`])|(?<a>`+)[^`]+\k<a>(?!`))*?\]destination/).replace("destination", M).replace("precode-", w ? "(?<!`)()" : "(^^|[^`])").replace("code", /(?<b>`+)[^`]+\k<b>(?!`)/).replace("html", ee).getRegex(), nr = /^(?:\*+(?:((?!\*)punct)|([^\s*]))?)|^_+(?:((?!_)punct)|([^\s_]))?/, rr = C(nr, "u").replace(/punct/g, dn).getRegex(), ir = C(nr, "u").replace(/punct/g, gn).getRegex(), ar = C(/^(?:\*+(?:((?!\*)(?!openQuote)punct)|([^\s*]))?)|^_+(?:((?!_)(?!openQuote)punct)|([^\s_]))?/, "u").replace(/openQuote/g, hn).replace(/punct/g, dn).getRegex(), or = "^[^_*]*?__[^_*]*?\\*[^_*]*?(?=__)|^(?=[^_*]*_[^_*]*\\*)(?:[^_*]*(?![_*])punctSpace)?_(?!\\s)(?:(?:[^_*]*(?![_*])punctSpace)?\\*+(?=notPunctSpace))+[^_*]*[^\\s_*](?=_(?:(?!_)punctSpace|$))|[^*]+(?=[^*])|(?!\\*)punct(\\*+)(?=[\\s]|$)|notPunctSpace(\\*+)(?!\\*)(?=punctSpace|$)|(?!\\*)punctSpace(\\*+)(?=notPunctSpace)|[\\s](\\*+)(?!\\*)(?=punct)|(?!\\*)punct(\\*+)(?!\\*)(?=punct)|notPunctSpace(\\*+)(?=notPunctSpace)", sr = (e, t = pn, n = fn, r = dn) => e.replace(/notPunctSpace/g, t).replace(/punctSpace/g, n).replace(/punct/g, r).getRegex(), cr = sr(C(or, "gu")), lr = sr(C(or, "gu").replace(/\(\?=\[\\s\]\|\$\)/g, "(?=~*(?:[\\s]|$))").replace(/\(\?=punctSpace\|\$\)/g, "(?=~*(?:punctSpace|$))").replace(/\(\?=notPunctSpace\)/g, "(?=~*baseNotPunct)").replace(/\(\?=punct\)/g, "(?=~*punct)").replace(/baseNotPunct/g, pn), er, _n, gn), ur = sr(C("^[^_*]*?__[^_*]*?\\*[^_*]*?(?=__)|[^*]+(?=[^*])|(?!\\*)punct(\\*+)(?=[\\s]|$)|notPunctSpace(\\*+)(?!\\*)(?=punctSpace|$)|(?!\\*)[\\s](\\*+)(?=notPunctSpace)|[\\s](\\*+)(?!\\*)(?=punct)|(?!\\*)punct(\\*+)(?!\\*)(?=punct)|(?:(?!\\*)punct|notPunctSpace)(\\*+)(?!\\*)(?=notPunctSpace)", "gu")), dr = sr(C("^[^_*]*?\\*\\*[^_*]*?_[^_*]*?(?=\\*\\*)|^(?=[^_*]*\\*[^_*]*_)(?:[^_*]*(?![_*])punctSpace)?\\*(?!\\s)(?:(?:[^_*]*(?![_*])punctSpace)?_+(?=notPunctSpace))+[^_*]*[^\\s_*](?=\\*(?:(?!\\*)punctSpace|$))|[^_]+(?=[^_])|(?!_)punct(_+)(?=[\\s]|$)|notPunctSpace(_+)(?!_)(?=punctSpace|$)|(?!_)punctSpace(_+)(?=notPunctSpace)|[\\s](_+)(?!_)(?=punct)|(?!_)punct(_+)(?!_)(?=punct)", "gu")), fr = sr(C("^[^_*]*?\\*\\*[^_*]*?_[^_*]*?(?=\\*\\*)|[^_]+(?=[^_])|(?!_)punct(_+)(?=[\\s]|$)|notPunctSpace(_+)(?!_)(?=punctSpace|$)|(?!_)[\\s](_+)(?=notPunctSpace)|[\\s](_+)(?!_)(?=punct)|(?!_)punct(_+)(?!_)(?=punct)|(?:(?!_)punct|notPunctSpace)(_+)(?!_)(?=notPunctSpace)", "gu")), pr = C(/^~~?(?:((?!~)punct)|[^\s~])/, "u").replace(/punct/g, dn).getRegex(), mr = sr(C("^[^~]+(?=[^~])|(?!~)punct(~~?)(?=[\\s]|$)|notPunctSpace(~~?)(?!~)(?=punctSpace|$)|(?!~)punctSpace(~~?)(?=notPunctSpace)|[\\s](~~?)(?!~)(?=punct)|(?!~)punct(~~?)(?!~)(?=punct)|notPunctSpace(~~?)(?=notPunctSpace)", "gu")), hr = C(sn, "g").replace("^", "").getRegex(), gr = C(/(`+)(?:[^`]|[^`][\s\S]*?[^`])\1(?!`)|`+|\\(punct)/, "gu").replace(/punct/g, dn).getRegex();
function _r(e = !1) {
	return C(/^<(scheme:[^ \x00-\x1f<>]*|email)>/).replace("scheme", /[a-zA-Z][a-zA-Z0-9+.-]{1,31}/).replace("email", /[a-zA-Z0-9.!#$%&'*+/=?^_`{|}~-]+(@)label(?:\.label)repeat(?![-_])/).replace(/label/g, /[a-zA-Z0-9](?:[a-zA-Z0-9-]{0,61}[a-zA-Z0-9])?/).replace("repeat", e ? "+" : "*").getRegex();
}
var ei = C(ot).replace("(?:-->|$)", "-->").getRegex(), ti = C("^comment|^</[a-zA-Z][a-zA-Z0-9-]*\\s*>|^<[a-zA-Z][a-zA-Z0-9-]*(?:attribute)*?\\s*/?>|^<\\?[\\s\\S]*?\\?>|^<![a-zA-Z][\\s\\S]*?>|^<!\\[CDATA\\[[\\s\\S]*?\\]\\]>").replace("comment", ei).replace("attribute", /\s+[a-zA-Z:_][\w.:-]*(?:\s*=\s*"[^"]*"|\s*=\s*'[^']*'|\s*=\s*[^\s"'=<>`]+)?/).getRegex(), ni = C(/\[(?:brackets|\\[\s\S]|[^\[\]\\]+(?![^\[\]\\]))*\]/).replace("brackets", /\[(?:\\[\s\S]|[^\[\]\\]+(?![^\[\]\\]))*\]/).getRegex(), ri = C(/(?:\[(?:brackets|\\[\s\S]|[^\[\]\\]+(?![^\[\]\\]))*\]|\\[\s\S]|`+(?!`)[^`]*?`+(?!`)|``+(?=\])|[^\[\]\\`]+(?![^\[\]\\`]))*?/).replace("brackets", ni).getRegex(), ii = C(/(?:code|(?!code\][^`\[])label)/).replace(/code/g, /(?:[^`\[\]\\<]+(?![^`\[\]\\<])|<(?![a-zA-Z\/!?])|\\[\s\S]|`[^`\[\]]+`(?!`)|``(?!`)[^`\[\]]*(?:`[^`\[\]]+)*``(?!`))*/).replace("label", ri).getRegex(), ai = /\\[^ \t\n\x00-\x1f]|\\(?=[ \t\n])|[^ \t\n\x00-\x1f\\()]+(?![^ \t\n\x00-\x1f\\()])/, oi = C(/\((?:char)*\)/).replace("char", ai).getRegex(), si = C(/\((?:char|p1)*\)/).replace("char", ai).replace("p1", oi).getRegex(), ci = C(/\((?:char|p2)*\)/).replace("char", ai).replace("p2", si).getRegex(), li = C(/(?!<)(?:char|p3)+/).replace("char", ai).replace("p3", ci).getRegex(), ui = C(/^\]\([ \t\n]*(href)(?:(?:[ \t]+(?:\n[ \t]*)?|\n[ \t]*)(title))?[ \t\n]*\)/).replace("href", C(/<(?:\\.|[^\n<>\\]+(?![^\n<>\\]))*>|bareHref|(?=\))/).replace("bareHref", li).getRegex()).replace("title", /"(?:\\[\s\S]|[^"\\])*"|'(?:\\[\s\S]|[^'\\])*'|\((?:\\[\s\S]|[^()\\])*\)/).getRegex(), di = C(/^\]\[(ref)\]/).replace("ref", nt).getRegex(), fi = C(/^!?\[(label)tail/).replace("label", ii).replace("tail", ui).getRegex(), pi = C(/^!?\[(label)tail/).replace("label", ii).replace("tail", di).getRegex(), mi = C(/^!?\[(ref)\](?:\[\])?/).replace("ref", nt).getRegex(), hi = /(?![ \t\n]*\])(?:\\[\s\S]|[^\[\]\\]){1,999}/, gi = /(?!\s*\])(?:\\[\s\S]|[^\[\]\\]){1,999}/, _i = C(/(?:[^\[\]\\`]*(?:\[(?:brackets|\\[\s\S]|[^\[\]\\]+(?![^\[\]\\]))*\]|\\[\s\S]|`+(?!`)[^`]*?`+(?!`)|``+(?=\]))){0,999}?[^\[\]\\`]*?/).replace("brackets", ni).getRegex(), ea = C("reflink|nolink(?!\\()", "g").replace("reflink", C(/^!?\[(label)\]\[(ref)\]/).replace("label", _i).replace("ref", hi).getRegex()).replace("nolink", C(/^!?\[(ref)\](?:\[\])?/).replace("ref", hi).getRegex()).getRegex(), ta = C(/(?:char+dot)+char*[a-zA-Z](?!char|dot)/).replace(/char/g, /(?:[\w-]|\\[-_])/).replace(/dot/g, /\\?\.(?=[a-zA-Z0-9])/).getRegex(), na = C(/(?:[A-Za-z0-9._+-]|\\[._+-])+(@)domain/).replace("domain", ta).getRegex(), ra = C(/(?:mailto:email|xmpp:email(?:\/[A-Za-z0-9@.]+)?)/).replace(/email/g, /(?:[A-Za-z0-9._+-]|\\[._+-])+@domain/).replace(/domain/g, ta).getRegex(), ia = {
	anyPunctuation: hr,
	anyPunctuationOutsideCode: gr,
	autolink: _r(),
	blockSkip: tr,
	br: ln,
	code: cn,
	del: t,
	delLDelim: t,
	delRDelim: t,
	emStrongLDelim: rr,
	emStrongRDelimAst: cr,
	emStrongRDelimUnd: dr,
	escape: sn,
	link: fi,
	nolink: mi,
	punctuation: mn,
	reflink: pi,
	reflinkSearch: ea,
	tag: ti,
	text: un,
	url: t
}, aa = {
	...ia,
	autolink: _r(!0),
	emStrongLDelim: ar,
	emStrongRDelimAst: ur,
	emStrongRDelimUnd: fr,
	link: C(/^!?\[(label)\]\((.*?)\)/).replace("label", ri).getRegex(),
	reflink: C(/^!?\[(label)\]\s*\[([^\]]*)\]/).replace("label", ri).getRegex(),
	nolink: C(/^!?\[(ref)\](?:\[\])?/).replace("ref", rt).getRegex(),
	reflinkSearch: C("reflink|nolink(?!\\()", "g").replace("reflink", C(/^!?\[(label)\]\[(ref)\]/).replace("label", _i).replace("ref", gi).getRegex()).replace("nolink", C(/^!?\[(ref)\](?:\[\])?/).replace("ref", gi).getRegex()).getRegex()
}, oa = /(?:mailto|xmpp):/, sa = /(?:[a-zA-Z0-9\-]|[^\x00-\x7F\s\p{P}])/u;
function ca(e) {
	return C(/^(?:emailHead[^a-zA-Z0-9](?=emailProtocol)|(`+|~+|[^`~])(?:(?=[`~])|(?= {2,}\n)|emailAhead[\s\S]*?stopAhead(?:(?=[\\<!\[`*~_]|\b_|protocolStart(?:protocol):\/\/|wwwStart|$)|[^ ](?= {2,}\n)|[^a-zA-Z0-9](?=emailProtocol)emailTail)))/).replace("emailHead", e ? /[A-Za-z0-9.+-]+(?=@)|/ : "").replace("emailAhead", e ? /(?=[emailChars]+@)|/ : "").replace("emailTail", e ? /|[^emailChars](?=[emailChars]+@)/ : "").replace(/emailChars/g, "a-zA-Z0-9.!#$%&'*+\\/=?_`{\\|}~-").replace("stopAhead", e ? "" : /(?=[\\<!\[`*~_]|(?:protocol):\/\/|www\.|[^ ] {2,}\n|[^a-zA-Z0-9]emailProtocol|$)/).replace("protocolStart", w ? "(?<![a-zA-Z])" : "").replace(/protocol/g, O).replace(/emailProtocol/g, oa).replace("wwwStart", w ? "(?<![^\\s*_~(])www\\." : "www\\.").getRegex();
}
function la(e) {
	return C(e).replace(/\{2,\}/g, "*").getRegex();
}
var ua = {
	...ia,
	emStrongRDelimAst: lr,
	emStrongLDelim: ir,
	delLDelim: pr,
	delRDelim: mr,
	url: C(/^emailProtocol|^((?:protocol):\/\/|www\.)(?!invalidDomain)(?:domainChar+\.?)+[^\s<]*|^email/, "u").replace("domainChar", sa).replace("invalidDomain", k).replace("emailProtocol", ra).replace("protocol", O).replace("email", na).getRegex(),
	del: /^(~~?)(?=[^\s~])((?:\\[\s\S]|[^\\])*?(?:\\[\s\S]|[^\s~\\]))\1(?=[^~]|$)/,
	text: ca(!0)
}, da = {
	...ua,
	br: C(ln).replace("{2,}", "*").getRegex(),
	text: la(ua.text)
}, fa = {
	bare: C(/(^|[^A-Za-z0-9._+\\-]|\\(?![._+-]))(?:[A-Za-z0-9._+-]|\\[._+-])+(?=@domain)/, "g").replace("domain", ta).getRegex(),
	urlStart: C(/^(?:(?:protocol):\/\/|www\.domainChar|emailProtocol)/, "u").replace("domainChar", sa).replace("protocol", O).replace("emailProtocol", oa).getRegex(),
	text: ca(!1),
	plainText: /^(?:`+|~+|[^`~])[^\\<!\[`*~_]*/,
	textStop: / {2}\n|:\/\/|www\.|(?:mailto|xmpp):/
}, pa = {
	...fa,
	text: la(fa.text),
	textStop: C(fa.textStop).replace(" {2}", "").getRegex()
}, R = {
	normal: _t,
	gfm: nn,
	pedantic: on
}, z = {
	normal: ia,
	gfm: ua,
	breaks: da,
	pedantic: aa
}, ma = {
	"&": "&amp;",
	"<": "&lt;",
	">": "&gt;",
	"\"": "&quot;",
	"'": "&#39;"
}, ha = (e) => ma[e];
function B(e, t) {
	if (t) {
		if (L.escapeTest.test(e)) return e.replace(L.escapeReplace, ha);
	} else if (L.escapeTestNoEncode.test(e)) return e.replace(L.escapeReplaceNoEncode, ha);
	return e;
}
var ga = "€‚ƒ„…†‡ˆ‰Š‹ŒŽ‘’“”•–—˜™š›œžŸ";
function _a(e, t) {
	if (e === void 0 && t === void 0) return "&";
	let n = e === void 0 ? Number.parseInt(t, 16) : Number.parseInt(e, 10);
	return n === 0 || n > 1114111 || n >= 55296 && n <= 57343 ? "�" : n >= 128 && n <= 159 ? ga.charAt(n - 128) : String.fromCodePoint(n);
}
function eo(e, t = !1) {
	if ((!t || !e.includes("%")) && L.unchangedUrl.test(e)) return e;
	try {
		let n = e.includes("%");
		e = encodeURI(e), n && (e = e.replace(t ? L.percentDecodeHex : L.percentDecode, "%"));
	} catch {
		return null;
	}
	return e;
}
function to(e, t) {
	let n = e.includes("\\|"), r = n ? function(e) {
		let t = [], n = 0;
		for (let r = e.indexOf("|"); r !== -1; r = e.indexOf("|", r + 1)) {
			let i = r;
			for (; i > n && e[i - 1] === "\\";) i--;
			(r - i) % 2 || (t.push(e.slice(n, r)), n = r + 1);
		}
		return t.push(e.slice(n)), t;
	}(e) : e.split("|");
	if (L.tableContent.test(r[0]) || r.shift(), r.length > 0 && !L.tableContent.test(r[r.length - 1]) && r.pop(), t) for (r.length > t && (r.length = t); r.length < t;) r.push("");
	for (let e = 0; e < r.length; e++) {
		let t = r[e], i = t.search(L.tableContent);
		if (i === -1) {
			r[e] = "";
			continue;
		}
		let a = t.length;
		for (; a > i + 1 && !L.tableContent.test(t[a - 1]);) {
			let e = t[a - 1];
			do
				a--;
			while (t[a - 1] === e);
		}
		let o = t.slice(i, a);
		r[e] = n ? o.replace(L.slashPipe, "|") : o;
	}
	return r;
}
function V(e, t) {
	let n = e.length;
	for (; n > 0 && e[n - 1] === t;) n--;
	return e.slice(0, n);
}
function H(e) {
	let t = e.length;
	for (; t > 0;) {
		let n = e.charCodeAt(t - 1);
		if (n !== 32 && n !== 9 && n !== 10) break;
		t--;
	}
	return e.slice(0, t);
}
function no(e) {
	let t = e.length;
	for (; t > 0;) {
		let n = e.charCodeAt(t - 1);
		if (n !== 32 && n !== 9 && n !== 10) break;
		t--;
	}
	let n = e.indexOf("\n", t);
	return n === -1 ? e : t === 0 ? "" : e.indexOf("\n", n + 1) === -1 ? e : e.slice(0, n);
}
function ro(e, t = !1) {
	let n;
	if (t) n = e.trim().replace(L.multipleSpaceGlobal, " ");
	else {
		let t = e.replace(L.multipleSpaceTabGlobal, " "), r = +!!t.startsWith(" "), i = t.endsWith(" ") ? t.length - 1 : t.length;
		n = r || i < t.length ? t.slice(r, i) : t;
	}
	let r = n.toLowerCase();
	return r.includes("ı") ? r.split("ı").map((e) => e.toUpperCase().toLowerCase()).join("ı") : r.toUpperCase().toLowerCase();
}
function io(e, t) {
	if (e.indexOf(t[0]) === -1 && e.indexOf(t[1]) === -1) return -1;
	let n = 0;
	for (let r = 0; r < e.length; r++) if (e[r] === "\\") r++;
	else if (e[r] === t[0]) n++;
	else if (e[r] === t[1] && --n < 0) return r;
	return n > 0 ? -2 : -1;
}
var ao = "?!.,:*_'\"~";
function oo(e) {
	return e >= 65 && e <= 90 || e >= 97 && e <= 122;
}
function so(e, t, n, r) {
	let i = 0;
	for (let a = 0; a < t; a++) e[a] === n ? i-- : e[a] === r && i++;
	return i;
}
function co(e) {
	let t = e.length, n, r;
	for (; t > 0;) {
		let i = e[t - 1];
		if (i === ")") {
			if ((n ??= so(e, t, "(", ")")) <= 0) break;
			n--, t--;
		} else if (i === "]") {
			if ((r ??= so(e, t, "[", "]")) <= 0) break;
			r--, t--;
		} else if (i === ";") {
			let n = t - 2;
			for (; n >= 0 && oo(e.charCodeAt(n));) n--;
			t = n >= 0 && n < t - 2 && e[n] === "&" ? n : t - 1;
		} else if (ao.includes(i)) t--;
		else break;
	}
	return t;
}
var U = new WeakMap(), lo = 0;
function uo(e, t) {
	let n = {
		"*": -1,
		_: -1
	}, r = -1, i = e.length;
	for (let a = 0; a < i; a++) {
		let o = e[a];
		if (o !== "*" && o !== "_" && o !== "~") continue;
		let s = a + 1;
		for (; s < i && e[s] === o;) s++;
		if (a > 0) {
			let i = e[a - 1];
			i !== " " && i !== "	" && i !== "\n" && i !== "\r" && i !== "\f" && (o === "~" ? r = a : (n[o] = a, t && (t.closerRunStarts[o].push(a), t.closerCharSuffix[o].push(s - a))));
		}
		a = s - 1;
	}
	return {
		maskedSrc: e,
		lastPossibleEmStrongCloserIndex: n,
		lastPossibleDelCloserIndex: r
	};
}
function fo(e) {
	let t = {
		closerRunStarts: {
			"*": [],
			_: []
		},
		closerCharSuffix: {
			"*": [],
			_: []
		}
	};
	uo(e, t);
	for (let e of ["*", "_"]) {
		let n = t.closerCharSuffix[e];
		for (let e = n.length - 2; e >= 0; e--) n[e] += n[e + 1];
	}
	return t;
}
function po(e) {
	let t = U.get(e);
	t && (t.pop()?.code && lo--, t.length === 0 && U.delete(e));
}
function mo(e, t) {
	let n = U.get(e)?.at(-1);
	return n?.maskedSrc === t ? n : void 0;
}
function ho(e, t) {
	return mo(e, t) ?? uo(t);
}
function go(e, t, n) {
	return ho(e, t).lastPossibleEmStrongCloserIndex[n];
}
function _o(e, t, n, r) {
	let i = mo(e, t), a = i ? i.closerRunIndex ??= fo(t) : fo(t), o = a.closerRunStarts[n], s = 0, c = o.length;
	for (; s < c;) {
		let e = s + c >>> 1;
		o[e] < r ? s = e + 1 : c = e;
	}
	return s < o.length ? a.closerCharSuffix[n][s] : 0;
}
function es(e, t) {
	return ho(e, t).lastPossibleDelCloserIndex;
}
function ts(e, t) {
	let n = U.get(e)?.at(-1)?.tag;
	return n && n.currentSrc === t ? n : void 0;
}
function ns(e, t) {
	let n = e.lastGt ??= e.src.lastIndexOf(">");
	if (n <= t) return !1;
	let r = e.src, i = r.charCodeAt(t + 1);
	return i === 63 ? (e.lastPiEnd ??= r.lastIndexOf("?>")) >= t + 2 : i === 33 ? r.charCodeAt(t + 2) === 45 && r.charCodeAt(t + 3) === 45 ? (e.lastCommentEnd ??= r.lastIndexOf("-->")) >= t + 2 : r.startsWith("<![CDATA[", t) ? (e.lastCdataEnd ??= r.lastIndexOf("]]>")) >= t + 9 : n >= t + 3 : !0;
}
function rs(e, t) {
	let n = t;
	for (; e.charCodeAt(n) === 96;) n++;
	return n - t;
}
function is(e, t, n) {
	for (; (t = e.indexOf("`", t)) !== -1;) {
		let r = rs(e, t);
		if (r === n) return t;
		t += r;
	}
	return -1;
}
function W(e, t = 0) {
	let n = t, r = "";
	for (let t of e) if (t === "	") {
		let e = 4 - n % 4;
		r += " ".repeat(e), n += e;
	} else r += t, n++;
	return r;
}
function as(e, t, n) {
	let r = n.blockquoteFenceClose.exec(e)?.[1];
	return r && r[0] === t[0] && r.length >= t.length;
}
function os(e, t) {
	let n = 0, r = 0;
	for (; e[r] === " " || e[r] === "	";) {
		let i = e[r] === "	" ? 4 - n % 4 : 1;
		if (n + i > t) return n < t ? " ".repeat(n + i - t) + e.slice(r + 1) : e.slice(r);
		n += i, r++;
	}
	return e.slice(r);
}
function ss(e) {
	let t = "", n = 0;
	for (let r = 0; r < e.length; r++) {
		let i = e[r], a = "", o = 0, s = 0, c = 0, l = 0, u = 0;
		for (; u < i.length && c < l + 4; u++) if (i[u] === " " || i[u] === "	") c += i[u] === " " ? 1 : 4 - c % 4;
		else if (i[u] === ">" && (!t || o < n)) a += " ".repeat(c - a.length) + ">", c++, o++, s = u + 1, l = c + +(i[s] === " " || i[s] === "	");
		else break;
		o !== n && (t = "");
		let d = o ? a + " ".repeat(c - a.length) + i.slice(u) : i, f = d.slice(l);
		if (t) {
			if (!as(f, t, L)) {
				i[s] === "	" && a.length % 4 != 3 && (a += " ".repeat(4 - a.length % 4), s++), e[r] = a + i.slice(s);
				continue;
			}
			t = "";
		} else {
			if (L.blockquoteListItemStart.test(f)) break;
			t = L.blockquoteFenceOpen.exec(f)?.[1] ?? "", n = o;
		}
		e[r] = d;
	}
}
var cs = 33, ls = 63, us = R.normal.fences, ds = R.normal.lheading, fs = R.normal.lheadingAfterDef, ps = R.gfm.paragraph, ms = L.listIsTask, hs = 9, gs = 10, _s = 32, ec = 33, tc = 45, nc = 60, rc = 61, ic = 91, ac = 92, oc = 96, sc = 126, cc = z.normal.tag, lc = z.normal.autolink, uc = z.normal.code, dc = z.normal.anyPunctuationOutsideCode, fc = z.normal.anyPunctuation, pc = z.normal.link, mc = z.normal.reflink, hc = 10;
function gc(e, t, n, r, i, a, o, s) {
	return !s && i && (!a || !o || e.charCodeAt(1) === cs || e.charCodeAt(1) === ls) ? n.exec(e) || (r ? t.exec(e) : null) : (r ? t.exec(e) : null) || (i ? n.exec(e) : null);
}
function _c(e, t, n, r) {
	if (n === uc) {
		let n = rs(e, t);
		if (!r.has(n)) {
			let i = is(e, t + n, n);
			if (i !== -1) return i + n - 1;
			r.add(n);
		}
		return t + n - 1;
	}
	let i = n.exec(e.slice(t));
	return i ? t + i[0].length - 1 : t;
}
function el(e, t, n) {
	let { anyPunctuation: r } = t.inline, i = r === fc && !e.includes("\\") ? e : e.replace(r, "$1");
	if (n || !i.includes("&")) return i;
	let a = i !== e;
	return !a && !t.other.numericCharacterReference.test(i) ? i : function(e, t, n) {
		let { anyPunctuation: r } = t.inline, { numericCharacterReferenceOrAmpersand: i, escapeTestNoEncode: a } = t.other, o = [], s = "";
		function c(e) {
			if (e.includes("&")) {
				let t = e.split("&");
				s += t[0];
				for (let e = 1; e < t.length; e++) o.push(s), s = t[e];
			} else s += e;
		}
		function l(e) {
			let t = 0, n;
			for (i.lastIndex = 0; (n = i.exec(e)) && n[0] && (s += e.slice(t, n.index), c(_a(n[1], n[2])), t = n.index + n[0].length, i.global););
			s += e.slice(t);
		}
		let u = 0;
		if (n) {
			r.lastIndex = 0;
			let t;
			for (; (t = r.exec(e)) && t[0] && (l(e.slice(u, t.index)), c(t.length > 1 ? t[1] ?? "" : "$1"), u = t.index + t[0].length, r.global););
		}
		if (l(e.slice(u)), !o.length) return s;
		o.push(s);
		let d = o[0];
		for (let e = 1; e < o.length; e++) {
			let t = o[e], n = t.indexOf(";");
			d += (n > 0 && !a.test("&" + t.slice(0, n + 1)) ? "&amp;" : "&") + t;
		}
		return d;
	}(e, t, a);
}
function tl(e, t, n, r, i) {
	let a = t.href, o = t.title || null, s = function(e, t) {
		if (!e.includes("\\") || !e.includes("\\[") && !e.includes("\\]")) return e;
		let n = "", r = 0, i;
		for (let a = 0; a < e.length; a++) e[a] === "\\" && e[a + 1] !== void 0 ? ((e[a + 1] === "[" || e[a + 1] === "]") && (n += e.slice(r, a) + e[a + 1], r = a + 2), a++) : e[a] === "`" && (a = _c(e, a, t.inline.code, i ??= new Set()));
		return r === 0 ? e : n + e.slice(r);
	}(e[1], i), c = e[0].charAt(0) === "!", l = r.state.inLink, u = r.state.linkEmitted, d = r.state.inRawBlock;
	r.state.inLink = !0, r.state.linkEmitted = !1;
	let f, p = !1, m = !1;
	try {
		f = r.inlineTokens(e[1]), p = r.state.linkEmitted, m = !0;
	} finally {
		r.state.linkEmitted = u, r.state.inLink = l, (c || !m) && (r.state.inRawBlock = d);
	}
	if (c) p && !r.options.pedantic && (r.state.linkEmitted = !0);
	else {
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
var nl = L.beginningSpace, { exec: rl, source: il, flags: al } = nl;
function ol(e, t, n) {
	return e.includes("	") ? e.replace(n.leadingSpaceTab, (e) => W(e, t)) : e;
}
function sl(e) {
	let t = e.indexOf("\n");
	return t < 0 ? e : e.slice(0, t);
}
function cl(e, t, n) {
	let r = t.listTextInterrupt.exec(e);
	return !r || n && r[0] === "|";
}
function ll(e, t, n) {
	if (e.unsure) return;
	if (e.fence) {
		as(t, e.fence, n.other) && (e.fence = "");
		return;
	}
	let r = n.other.blankLine.test(t);
	if (e.html) {
		(e.html === n.other.blankLine ? r : e.html.test(t)) && (e.html = null);
		return;
	}
	if (r) {
		e.paragraph = !1;
		return;
	}
	let i = t.search(n.other.nonSpaceChar);
	if (i >= 4) return;
	let a = t[i];
	if ((a === "-" || a === "_" || a === "*") && n.block.hr.test(t) || e.paragraph && n.other.listSetextUnderline.test(t)) {
		e.paragraph = !1;
		return;
	}
	if (a === ">" || (e.paragraph ? n.other.listInterruptsParagraph : n.other.blockquoteListItemStart).test(t)) {
		e.unsure = !0;
		return;
	}
	let o = !1;
	if (a === "<") {
		let r = n.other.listHtmlBlockStart.exec(t);
		if (r) {
			let i = n.other.listHtmlBlockEnds[r.slice(1).findIndex(Boolean)];
			e.html = i.test(t) ? null : i, o = !0;
		} else (n.other.htmlBeginRegex(4).test(t) || !e.paragraph && n.block.html.test(t)) && (e.html = n.other.blankLine, o = !0);
	} else (a === "`" || a === "~") && (e.fence = n.other.blockquoteFenceOpen.exec(t)?.[1] ?? "");
	e.paragraph = !o && !e.fence && !(a === "#" && n.block.heading.test(t));
}
function ul(e, t, { other: n }) {
	if (e === "?") return e;
	if (e) return as(t, e, n) ? "" : e;
	let r = 0;
	for (; r < 3 && t[r] === " ";) r++;
	return t[r] === "<" || t[r] === ">" || n.blockquoteListItemStart.test(t) ? "?" : t[r] !== "`" && t[r] !== "~" ? "" : n.blockquoteFenceOpen.exec(t)?.[1] ?? "";
}
function dl(e) {
	let t = 0;
	for (let n = e.indexOf("\n"); n >= 0; n = e.indexOf("\n", n + 1)) t++;
	return t;
}
function fl(e, t, n, r, i) {
	for (let a = 0; a < e.length; a++) {
		let o = e[a], s = n;
		if (a < e.length - 1 && (n += dl(o.raw)), r && o.type === "list") {
			let e = o.items, n = s;
			for (let a = 0; a < e.length; a++) fl(e[a].tokens, t, n, r, i), a < e.length - 1 && (n += dl(e[a].raw));
			continue;
		}
		if (o.type !== "code" || o.codeBlockStyle === "indented") continue;
		let c = o.raw.split("\n"), l = c.at(-1) ? c : c.slice(0, -1), u = l[0].trimStart(), d = i.blockquoteFenceOpen.exec(l[0])?.[1], f = l.length > 1 ? i.blockquoteFenceClose.exec(l.at(-1))?.[1] : void 0;
		if (!d || !t[s]?.endsWith(u)) continue;
		let p = s + (f?.[0] === d[0] && f.length >= d.length ? l.length - 1 : c.length);
		if (p > t.length) continue;
		let m = t.slice(s + 1, p);
		if (!m.some((e) => e.includes("	"))) continue;
		let h = W(t[s].slice(0, -u.length)).length, g = h - (l[0].length - u.length);
		if (g < 0 || !m.every((e, t) => {
			let n = c[t + 1], r = ol(e, 0, i), a = r.search(i.nonSpaceChar), o = a >= 0 && a < g && r === n ? r : r.slice(g);
			return o === n || t === c.length - 2 && n && H(o) === n;
		})) continue;
		let _ = m.map((e) => os(e, h)).join("\n");
		o.text = !_ || _.endsWith("\n") ? _ + "\n" : _;
	}
}
function pl(e, t, n, r) {
	for (let i = 0; i < e.length; i++) {
		let a = e[i];
		if (a.type === "list") pl(a.items, t, n, r);
		else if (a.type === "list_item") pl(a.tokens, t, n, r);
		else if (a.type === "code" && a.codeBlockStyle === "indented") {
			let e = a.text.split("\n");
			for (let i = 0; i < e.length; i++) {
				let a = t[n + i], o = e[i];
				if (o[0] !== " " || !a) continue;
				let s = a.indexOf("	");
				if (s < 0) continue;
				let c = o.replace(r.leadingSpaceTab, "");
				if (!a.endsWith(c)) continue;
				let l = a.length - c.length;
				if (s >= l) continue;
				let u = a.slice(0, l), d = H(u);
				if (d) {
					if (i || !r.onlyMarkers.test(d)) continue;
					let t = W(d).length, n = os(" ".repeat(t) + u.slice(d.length), t + 5);
					n.includes("	") && (e[i] = n + c);
				} else {
					let t = W(u).length - (o.length - c.length);
					t >= 4 && (e[i] = os(a, t));
				}
			}
			a.text = e.join("\n");
		}
		if (i === e.length - 1) break;
		n += dl(a.raw);
	}
}
function ml(e, t, n) {
	let r = e, i = 0, a = +!!e.startsWith(" >"), o = !0, s;
	for (; !t.test(r) && (s = n.other.nestedBlockMarker.exec(r));) {
		let t = e.length - r.length + s[0].search(n.other.nonSpaceChar);
		o && (i += t - a, a = t), o = e[t] !== ">", r = r.slice(s[0].length), o || (a = e.length - r.length);
	}
	let c = e.search(n.other.nonSpaceChar);
	return c > 1 && e[c] === ">" ? [r, -1] : [r, o ? i + e.length - r.length + r.search(n.other.nonSpaceChar) - a : i];
}
function hl(e, t) {
	return t.orderedListText.test(e) && !t.listInterruptsParagraph.test(e);
}
function gl(e, t, n) {
	let r = "", i;
	for (; i = n.other.nestedListMarkerSpace.exec(e);) {
		let n = W(i[0], t);
		if (r += n, t += n.length, e = e.slice(i[0].length), n.length - i[1].length > 4) break;
	}
	return r + e;
}
function _l(e, t) {
	return !!((e + t) % 3 || !(e % 3 || t % 3));
}
function eu(e, t, n, r, i) {
	let a = e.charCodeAt(0) === ec ? 2 : 1;
	if (e.charCodeAt(a - 1) !== ic) return null;
	let o = [], s = 0, c = 0;
	for (let l = a; l < e.length; l++) switch (e[l]) {
		case "\\":
			if (e[l + 1] === "`") return null;
			l++;
			break;
		case "`": {
			let t = l;
			for (; e[l + 1] === "`";) l++;
			let n = l + 1 - t, r = o.length - 1;
			for (; r >= 0 && o[r].length !== n;) r--;
			if (r >= 0) c = o[r].depth, o.length = r;
			else if (o.push({
				start: t,
				length: n,
				depth: c
			}) > hc) return null;
			break;
		}
		case "[":
			if (++s > hc) return null;
			c++;
			break;
		case "]": {
			if (--c >= 0) break;
			if (e[l + 1] !== n) return null;
			let s = e.slice(a, l), u = s.includes("`") ? t.exec(e.slice(l)) : null;
			return !u || o.some((t) => uc.test(e.slice(t.start))) || tu(e, s, a, r, i, !0) ? null : [
				e.slice(0, l) + u[0],
				s,
				...u.slice(1)
			];
		}
	}
	return null;
}
function tu(e, t, n, r, i, a = !1) {
	if (!t.includes("<")) return !1;
	let o = r.inline.tag === cc, s = r.inline.autolink === lc, c = o || s ? ts(i, e) ?? {
		src: e,
		currentSrc: e
	} : void 0, l = c ? c.src.length - e.length : 0, u = c ? c.lastGt ??= c.src.lastIndexOf(">") : 0, d;
	if (o && s && u <= l + n) return !1;
	for (let i = 0; i < t.length; i++) {
		if (t[i] === "\\") {
			i++;
			continue;
		}
		if (t[i] === "`") {
			i = _c(t, i, r.inline.code, d ??= new Set());
			continue;
		}
		if (t[i] !== "<") continue;
		let f = l + n + i;
		if (o && s && u <= f) return !1;
		let p = gc(e.slice(n + i), r.inline.tag, r.inline.autolink, !o || ns(c, f), !s || u > f, o, s);
		if (p) {
			if (p[0].length > t.length - i || a && r.other.bracketOrBacktick.test(p[0])) return !0;
			i += p[0].length - 1;
		}
	}
	return !1;
}
function nu(e) {
	if (!e) return !1;
	let t = e.length - 1;
	for (; t >= 0 && e[t].type === "space";) {
		if (e[t].raw.includes("\n")) return !1;
		t--;
	}
	let n = e[t];
	return !n || n.raw.endsWith("\n") ? !1 : n.type === "paragraph" || n.type === "text" || n.type === "def" ? !0 : n.type === "list" ? nu(n.items.at(-1)?.tokens) : n.type === "blockquote" && nu(n.tokens);
}
var ru = new WeakMap();
function iu(e, t) {
	if (e.ahead && (e.ahead.left -= t) < 0) throw Error();
}
function au(e, t, n, r) {
	let { state: i, inlineQueue: a, tokens: o } = e, { links: s } = o;
	n.left -= t.length, n.depth++, e.state = {
		...i,
		top: !1,
		lineColumn: r,
		ahead: n
	}, e.inlineQueue = [], o.links = Object.create(null);
	try {
		return nu(e.blockTokens(t, []));
	} catch {
		return !0;
	} finally {
		e.state = i, e.inlineQueue = a, o.links = s, n.depth--;
	}
}
function ou(e, t) {
	return e.includes("	") && e.split("\n").some((e) => t.tableDelimiterRow.test(e.trimStart().replace(t.nestedContainerMarkers, "")));
}
function su(e, t) {
	return (t?.lineColumn?.(e.length - e.indexOf("\n") - 1) ?? 0) < 0;
}
function cu(e, t) {
	if (!e || !t.other.tableDelimiter.test(e[2])) return;
	let n = to(e[1]), r = to(e[2]);
	if (n.length === r.length) return [n, r];
}
function lu(e, t, n, r, i) {
	if (!r.gfm || r.pedantic || !n.other.tableDelimiter.test(e)) return -1;
	for (let r = 0, a; (a = e.indexOf("\n", r)) >= 0; r = a + 1) {
		let a = n.other.tableHeader.exec(e.slice(r));
		if (a && !su(t.slice(r), i)) return cu(a, n) ? r : -1;
	}
	return -1;
}
var uu = new Set([
	"code",
	"heading",
	"hr",
	"html",
	"table"
]);
function du(e, t, n, r, i, a, o, s, c, l) {
	let { rules: u, lexer: d, options: f } = l, { block: p, other: m } = u, { inlineQueue: h } = d, { pedantic: g, gfm: _ } = f, v = _ && !g, y = m.nextBulletRegex(i), b = m.hrRegex(i), x = m.fencesBeginRegex(i), S = (g ? m.pedanticHeadingBeginRegex : m.headingBeginRegex)(i), C = m.htmlBeginRegex(i), w = m.blockquoteBeginRegex(i), T, E, D = 0, O = !1, k = !1, A = g ? -2 : -1, j = 0, M = 0, ee = !1, te = !0, ne = 0, re = {
		fence: "",
		html: null,
		paragraph: !1,
		unsure: !1
	}, ie = 0;
	for (; e;) {
		let f = sl(e), N = g ? f.replace(m.listReplaceNesting, "  ") : f, P = !g && c?.(e.length) === -2;
		if (!P && (y.test(N) || w.test(N) || x.test(N) || S.test(N) || C.test(N) || b.test(N))) break;
		let F = g ? N : ol(N, 0, m), I = F.search(m.nonSpaceChar);
		if (!P && I >= i || m.blankLine.test(N)) r += "\n" + F.slice(i), k = !1;
		else {
			if (n) break;
			let e = v && m.tableDelimiterRow.test(N);
			if (!g && !k) {
				for (let e of r.slice(ie).split("\n")) ll(re, e, u);
				if (re.fence || re.html && (s || mu(l))) break;
				let n = !1, c = "", f = r.slice(ne).split("\n");
				for (let t = 0; t < f.length; t++) {
					let o = f[t];
					if (A === -2) continue;
					let s = o.search(m.nonSpaceChar), l = (A === -1 || M < 0) && !te;
					if (te = s < 0, ne += o.length + 1, c && (s < 0 || s >= A)) {
						c = ul(c, o.slice(A), u);
						continue;
					}
					if (c = "", e && s < 0 && A > 0 && !j) {
						n = !0;
						continue;
					}
					if (n && s >= A + 4) continue;
					if (n = !1, s < 0) {
						A = -1;
						continue;
					}
					let d = o.slice(s);
					if (e && (M = -1), A >= 0) {
						let t = M >= 0 ? M : A;
						if (s >= t + 4 || cl(d, m, e) || e && m.blockquoteListItemStart.test(d) && !m.listInterruptsParagraph.test(d) || s >= A && M === A && hl(d, m) || ee && s >= t && d[0] === ">" && hl(d.replace(m.blockquoteSetextReplace2, ""), m)) continue;
					}
					A = -1;
					let h = e ? W(o, a + i) : o, [g, _] = h.includes("	") ? [h, s] : ml(h, b, u), v = g.search(m.nonSpaceChar);
					if (v < 0) continue;
					let y = g.slice(v);
					if (v < 4 && cl(y, m, e)) {
						A = h.length - y.length;
						let t = h.indexOf(">");
						e && t >= 0 && t < A && (A = t), j = g === h ? A + 4 : 0, M = _, ee = t === _ && h.lastIndexOf(">", A) === t, (l && d[0] !== ">" && !m.listInterruptsParagraph.test(d) || p.def.test(y) || e && (h.includes("|") || h.includes(">"))) && (M = -1);
					} else if (e && g !== h && !m.blockquoteStart.test(h)) {
						if (A = h.length - g.length, y[0] === "<") {
							let e = t + 1, n = ne - 1;
							for (; e < f.length;) {
								let t = f[e].search(m.nonSpaceChar);
								if (t >= 0 && t < A) break;
								n += f[e].length + 1, e++;
							}
							let i = g + r.slice(ne - 1, n);
							p.html.exec(i)?.[0] === i && (c = "?");
						} else c = m.blockquoteFenceOpen.exec(g)?.[1] ?? "";
						j = 0, n = !0;
					} else v < 4 && "`~<".includes(y[0]) && (A = -2);
				}
				if (c) break;
				if (m.onlyMarkers.test(t) && (s ? s.depth < 2 : mu(l))) {
					let t = H(r), n = 2 * r.length + 100, i = s ? 0 : ru.get(h) ?? 2e4, a = s ?? {
						left: n + i - D,
						depth: 0
					};
					if (t.length <= a.left) {
						let r = au(d, t, a, T || E || e || v && ou(t, m) ? (e) => {
							let n = t.length - e;
							return E?.has(n) ? -2 : T?.has(n) ? -1 : o;
						} : void 0);
						if (s || (D = n - Math.max(a.left - i, 0), a.left < i && ru.set(h, Math.max(a.left, 0))), !r) {
							O = !!e && t.includes("	");
							break;
						}
					}
				}
				n && (A = -1);
			}
			let c = t;
			if (!g && !r.includes("\n") && !t.includes("	") && ([c] = ml(t, b, u), m.blankLine.test(c))) break;
			let f = !k && c.replace(m.tabCharGlobal, "    ").search(m.nonSpaceChar) >= 4;
			if (!k) {
				if (f && A < 0 || x.test(c) || S.test(c) || C.test(c) || b.test(c) || c !== t && p.html.test(c)) break;
				if (!g) {
					let e = t.replace(m.nestedContainerMarkers, "");
					if (p.fences.test(e) || p.heading.test(e) || p.hr.test(e)) break;
				}
			}
			let y = !g && m.listSetextUnderline.test(N) && (P || f || k || !N.includes("	") && p.lheading.test(`${t}
${N}`)), w = F.slice(I), ae = y ? " ".repeat(f ? j : A >= 0 && !j ? 0 : 4) + N.trimStart() : N;
			if (e) P || (T ??= new Set()).add(r.length + 1), ae = N.trimStart();
			else if (!P && A >= 0 && !j && M >= 0 && I >= 4 && M + 4 <= I + i) ae = !_ && A > M && cl(w, m) ? w : " ".repeat(Math.max(M + 4, A > M ? I : 0)) + w;
			else {
				if (!P) {
					let e = !g && !k && F.startsWith("    ") ? p.list.exec(t) : null;
					if (e?.[2]) {
						let t = e[1].length, n = ol(e[2], t, m), r = n.search(m.nonSpaceChar);
						r > 0 && r <= 4 && !m.nestedBlockMarker.test(n.slice(r)) && I >= t + r && m.listInterruptsParagraph.test(F.slice(t + r)) && (ae = `    ${F}`);
					}
				}
				cl(w, m) || (M = -1);
			}
			P && (E ??= new Set()).add(r.length + 1), r += "\n" + ae, ie = ne = r.length + 1, re.paragraph = !0, k = !0;
		}
		n = m.blankLine.test(N), e = e.slice(f.length + 1), t = F.slice(i);
	}
	return {
		src: e,
		itemContents: r,
		lazyRows: T,
		endedByRow: O,
		quoteLazyRows: E
	};
}
var G = class {
	constructor(e) {
		b(this, "options", void 0), b(this, "rules", void 0), b(this, "lexer", void 0), this.options = e || _;
	}
	space(e) {
		let t = this.rules.block.newline.exec(e);
		if (t && t[0].length !== 0) return {
			type: "space",
			raw: t[0]
		};
	}
	code(e) {
		let t = this.lexer?.state.lastToken?.type;
		if (!this.options.pedantic && (t === "def" || this.options.gfm && (t === "paragraph" || t === "text"))) return;
		let n = this.rules.block.code.exec(e);
		if (!n) return;
		let r = this.options.pedantic ? n[0] : no(n[0]).replace(this.rules.other.codeTrailingBlankLine, "");
		return {
			type: "code",
			raw: r,
			codeBlockStyle: "indented",
			text: r.replace(this.rules.other.codeRemoveIndent, "")
		};
	}
	fences(e) {
		let t = this.rules.block.fences.exec(e);
		if (!t) return;
		let n = t[0], r = this.lexer.state.top && !this.lexer.state.inBlockquote, i = function(e, t, n, r) {
			let i = n.other.indentCodeCompensation.exec(e);
			if (i === null) return t;
			let a = i[1].length, { beginningSpace: o } = n.other;
			if (a <= 3 && !t.includes("	") && o === nl && o.exec === rl && o.source === il && o.flags === al) {
				let e = "", n = 0, r = 0;
				do {
					let i = r;
					for (; i < r + a && t[i] === " ";) i++;
					i > r && (e += t.slice(n, r), n = i), r = t.indexOf("\n", i) + 1;
				} while (r);
				return e + t.slice(n);
			}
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
		}(n, t[3] || "", this.rules, r);
		t[3] !== void 0 && (i === "" || i.endsWith("\n")) && (i += "\n"), !r && this.rules.block.fences === us && n.length === e.length && n.endsWith("\n") && (i += i && !i.endsWith("\n") ? "\n\n" : "\n");
		let a = t[2];
		if (a) {
			let e = 0, t = a.length;
			for (; e < t && (a[e] === " " || a[e] === "	");) e++;
			for (; t > e && (a[t - 1] === " " || a[t - 1] === "	");) t--;
			a = a.slice(e, t).replace(this.rules.inline.anyPunctuation, "$1");
		}
		return {
			type: "code",
			raw: n,
			lang: a,
			text: i
		};
	}
	heading(e) {
		let t = this.rules.block.heading.exec(e), n;
		if (t) {
			if (this.options.pedantic) n = t[2].trim(), this.rules.other.endingHash.test(n) && (n = V(n, "#").trim());
			else {
				if (n = H(t[2]), this.rules.other.endingHash.test(n)) {
					let e = V(n, "#");
					(!e || this.rules.other.endingSpaceTabChar.test(e)) && (n = H(e));
				}
				n = n.replace(this.rules.other.leadingSpaceTab, "");
			}
			return {
				type: "heading",
				raw: V(t[0], "\n"),
				depth: t[1].length,
				text: n,
				tokens: this.lexer.inline(n)
			};
		}
	}
	hr(e) {
		let t = this.rules.block.hr.exec(e);
		if (t) return {
			type: "hr",
			raw: V(t[0], "\n")
		};
	}
	blockquote(e) {
		let t = this.rules.block.blockquote.exec(e);
		if (!t) return;
		let n = V(t[0], "\n").split("\n"), r = n.length, i = [], a = [], { pedantic: o, gfm: s } = this.options, c = s && !o, { state: l } = this.lexer, { other: u } = this.rules, { top: d, lineColumn: f, inBlockquote: p, lastToken: m } = l, h = t[0].includes("	"), g = h && (f ? f(e.length) > 0 : d && !p) ? new Map() : void 0, _ = 0, v = 0, y = 0, b, x = "";
		iu(l, t[0].length), l.inBlockquote = !0, l.lineColumn = g && ((e) => g.get(_ - 1 - e) ?? 0);
		try {
			for (; v < r;) {
				let t = b ? r : v;
				for (; t < r && !u.blockquoteStart.test(n[t]) && !(t > v && c && u.tableDelimiterRow.test(n[t]));) t++;
				for (; t < r && u.blockquoteStart.test(n[t]);) t++;
				let s = n.slice(v, t);
				h && !b && d && !p && ss(s);
				let S = y, C, w = b?.type === "list" && !o ? b.raw.length + x.length + 1 : -1;
				for (let t = 0; t < s.length; t++) {
					let r = s[t];
					if (r[0] === ">" || u.blockquoteStart.test(r)) {
						let t = r.indexOf(">") + 1;
						r = r.slice(t);
						let n = r[0] === " " || r[0] === "	";
						if (h) {
							let i = f?.(e.length - S) ?? 0, a = (i < 0 ? 0 : i) + t;
							r[0] === "	" && b?.type !== "blockquote" && (r = ol(r, a, u)), g?.set(_, a + Number(n));
						}
						n && (r = r.slice(1));
					} else w >= 0 && (C ??= new Set()).add(w), !b && t && u.listSetextUnderline.test(r) ? r = "    " + r.trimStart() : b?.type === "list" && c && u.tableDelimiterRow.test(r) && (r = r.trimStart());
					w >= 0 && (w += r.length + 1), S += n[v + t].length + 1, _ += r.length + 1, s[t] = r;
				}
				let T = s.join("\n");
				if (b) {
					let e = b.raw + x, t = e + "\n" + T, o = l.lineColumn, c;
					if (l.lastToken = a.at(-1), l.top = d, C) {
						let e = t.length;
						l.lineColumn = (t) => C.has(e - t) ? -2 : o?.(t) ?? 0;
					}
					try {
						c = this[b.type](t);
					} finally {
						l.lineColumn = o;
					}
					a.push(c);
					let f = c.raw.slice(e.length).split("\n").length - 1;
					if (b.type === "blockquote") {
						t.slice(c.raw.length) === "\n" && (f = s.length);
						let e = i.pop();
						i.push(e.slice(0, Math.max(0, e.length - x.length - b.text.length)) + c.text);
					}
					for (let e = 0; e < f; e++) {
						let t = n[v++];
						y += t.length + 1, b.type === "list" && i.push(u.blockquoteStart.test(t) ? s[e] : t);
					}
					if (b = void 0, v === r || !u.blockquoteStart.test(n[v])) break;
					continue;
				}
				if (v = t, y = S, i.push(T), l.top = !0, l.lastToken = m, this.lexer.blockTokens(T, a, !0), t === r) break;
				let E = a.length - 1;
				if (x = "", !o) for (; a[E]?.type === "space";) x = a[E--].raw + x;
				let D = a[E]?.type;
				if (uu.has(D) || D === "list" && !o && !nu(a[E].items.at(-1)?.tokens)) break;
				(D === "blockquote" || D === "list") && (b = a[E], a.length = E);
			}
		} finally {
			l.lineColumn = f, l.top = d, l.inBlockquote = p, l.lastToken = m;
		}
		return {
			type: "blockquote",
			raw: e.slice(0, y - 1),
			tokens: a,
			text: i.join("\n")
		};
	}
	list(e) {
		let { block: t, other: n } = this.rules, r = t.list.exec(e);
		if (!r) return;
		let { state: i, inlineQueue: a } = this.lexer, { pedantic: o, gfm: s } = this.options, c = s && !o, l = i.lastToken?.type;
		if (!o && (l === "paragraph" || l === "text" || l === "def") && !n.listInterruptsParagraph.test(e)) return;
		let u = e, d = r[1].trim(), f = d.length > 1, p = {
			type: "list",
			raw: "",
			ordered: f,
			start: f ? +d.slice(0, -1) : "",
			loose: !1,
			items: []
		}, m = n.listItemRegex(f ? "\\d{1,9}\\" + d.slice(-1) : o ? "[*+-]" : "\\" + d), { lineColumn: h, top: g, ahead: _ } = i, v = [], y = !1, b = !this.options.pedantic && this.fences === fu.fences && !this.options.extensions?.block?.length, x = this.list === fu.list;
		for (; e && (r = m.exec(e)) && !t.hr.test(e);) {
			let t = "", a, s, l = !1, u = h?.(e.length), d = u && u > 0 ? u : 0, f = e;
			e = e.slice(r[0].length);
			let m = sl(r[2]), g = r[1].length, b = o ? W(m, g) : ol(m, d + g, n), x = n.blankLine.test(b), S = x ? sl(e) : "", C = x ? 1 : b.search(n.nonSpaceChar);
			C > 4 && (C = 1);
			let w = o ? 2 : g + C, T = u === 0 ? 0 : d + w;
			if (o ? t = b.replace(n.leadingSpaceTab, "") : x || (b = b.slice(C), i.top && !i.inBlockquote && b.includes("	") && (b = gl(b, w, this.rules)), t = b), x && n.blankLine.test(S)) do
				e = e.slice(S.length + 1), S = sl(e);
			while (e && n.blankLine.test(S));
			else e && ({src: e, itemContents: t, lazyRows: a, endedByRow: l, quoteLazyRows: s} = du(e, b, x, t, w, d, T, _, h, this));
			let E = f.slice(0, f.length - e.length);
			if (p.loose || (p.loose = y, y = n.doubleBlankLine.test(E)), a || s || l || c && ou(t, n)) {
				let e = p.items.length;
				v[e] = (t) => {
					let n = p.items[e].text.length - t;
					return s?.has(n) ? -2 : a?.has(n) ? -1 : T;
				};
			}
			p.items.push({
				type: "list_item",
				raw: E,
				task: !1,
				loose: !1,
				text: t,
				tokens: []
			});
		}
		let S = p.items.at(-1);
		if (!S) return;
		if (S.raw = H(S.raw), S.text = H(S.text), p.raw = H(u.slice(0, u.length - e.length)), _ && e) return p;
		let C = [], w;
		for (let e = _ ? p.items.length - 1 : 0; e < p.items.length; e++) {
			let t = p.items[e];
			i.top = !1, C.push(a.length), i.lineColumn = v[e];
			try {
				iu(i, t.text.length), t.tokens = this.lexer.blockTokens(t.text, []);
			} finally {
				i.lineColumn = h, i.top = g;
			}
			if (_) return p;
			if (b && t.raw.includes("	") && t.tokens.some((e) => e.type === "code" && e.codeBlockStyle !== "indented" || x && e.type === "list") && n.tabIndentedLine.test(t.raw) && fl(t.tokens, t.raw.split("\n"), 0, x, n), b && g && !i.inBlockquote && (t.raw.includes(" 	") || t.raw.includes("		")) && t.tokens.some((e) => e.type === "list" || e.type === "code" && e.codeBlockStyle === "indented") && (w ??= mu(this)) && pl(t.tokens, t.raw.split("\n"), 0, n), !p.loose) {
				for (let e of t.tokens) if (e.type === "space" && n.anyLine.test(e.raw)) {
					p.loose = !0;
					break;
				}
			}
		}
		if (s && function(e, t, n, r, i) {
			let { other: a } = r, { inlineQueue: o } = n, s = a.listIsTask === ms;
			for (let n = 0; n < e.items.length; n++) {
				let r = e.items[n], c = 0;
				if (!i) for (; c < r.tokens.length && (r.tokens[c].type === "space" || r.tokens[c].type === "def");) c++;
				let l = r.tokens[c];
				if (!l || l.type !== "text" && l.type !== "paragraph" || s && l.text.charCodeAt(0) !== ic || !a.listIsTask.test(l.text)) continue;
				let u = a.listTaskCheckbox.exec(l.text);
				if (!u) continue;
				r.task = !0;
				let d = 0;
				for (let e = 0; e < c; e++) d += r.tokens[e].raw.length;
				let f = l.raw.charCodeAt(0), p = f === _s || f === hs ? a.leadingSpaceTab.exec(l.raw)[0].length : 0, m = d + p;
				r.text = m ? r.text.slice(0, m) + r.text.slice(m).replace(a.listReplaceTask, "") : r.text.replace(a.listReplaceTask, ""), l.raw = (p ? l.raw.slice(p) : l.raw).replace(a.listReplaceTask, ""), l.text = l.text.replace(a.listReplaceTask, "");
				for (let e = t[n]; e < o.length; e++) if (o[e].tokens === l.tokens) {
					o[e].src = o[e].src.replace(a.listReplaceTask, "");
					break;
				}
				let h = {
					type: "checkbox",
					raw: u[0] + " ",
					checked: u[0][1] === "x" || u[0][1] === "X"
				};
				r.checked = h.checked, e.loose ? l.tokens ? (l.raw = h.raw + l.raw, l.text = h.raw + l.text, l.tokens.unshift(h)) : r.tokens.splice(c, 0, {
					type: "paragraph",
					raw: h.raw,
					text: h.raw,
					tokens: [h]
				}) : r.tokens.splice(c, 0, h);
			}
		}(p, C, this.lexer, this.rules, o), p.loose) for (let e of p.items) {
			e.loose = !0;
			for (let t of e.tokens) t.type === "text" && (t.type = "paragraph");
		}
		return p;
	}
	html(e) {
		let t = this.rules.block.html.exec(e);
		if (!t) return;
		let n = this.lexer.state.lastToken?.type;
		if (!this.options.pedantic && (n === "paragraph" || n === "text" || n === "def") && !this.rules.other.htmlBeginRegex(4).test(e)) return;
		let r = no(t[0]), i = r === t[0] ? r : r + "\n";
		return {
			type: "html",
			block: !0,
			raw: r,
			pre: t[1] === "pre" || t[1] === "script" || t[1] === "style",
			text: i
		};
	}
	def(e) {
		let t = this.lexer?.state.lastToken?.type;
		if (!this.options.pedantic && this.options.gfm && (t === "paragraph" || t === "text")) return;
		let n = !this.options.pedantic && this.lexer?.state.lastToken?.type === "def" ? this.rules.other.leadingSpaceTab.exec(e)?.[0] ?? "" : "";
		e = e.slice(n.length);
		let r = this.rules.block.def.exec(e), i = r ? V(r[0], "\n") : "";
		if (!this.options.pedantic && i.includes("\n")) {
			let t = i.search(this.rules.other.defInterrupt), n = t < 0 ? i : i.slice(0, t), a = lu(n, e, this.rules, this.options, this.lexer?.state), o = a < 0 ? n.length : a;
			o < i.length && (r = this.rules.block.def.exec(e.slice(0, o)), i = r ? V(r[0], "\n") : "");
		}
		if (!r || !this.rules.other.startAngleBracket.test(r[2]) && io(r[2], "()") !== -1) return;
		let a = ro(r[1], this.options.pedantic), o = r[2] ? r[2].replace(this.rules.other.hrefBrackets, "$1").replace(this.rules.inline.anyPunctuation, "$1") : "", s = r[3];
		return s &&= (s = s.slice(1, -1), !this.options.pedantic && s.includes("\n") && (s = s.replace(this.rules.other.setextContinuationIndent, "\n")), el(s, this.rules, this.options.pedantic)), {
			type: "def",
			tag: a,
			raw: n + i,
			href: o,
			title: s
		};
	}
	table(e) {
		let { block: t, other: n } = this.rules, r;
		if (this.options.gfm && !this.options.pedantic) {
			let t = e.includes("\n") && n.tableHeader.exec(e);
			if (!t) return;
			if (!(r = cu(t, this.rules)) || su(e, this.lexer?.state)) {
				this.lexer && (this.lexer.state.rejectedTable = t[0]);
				return;
			}
		}
		let i = t.table.exec(e);
		if (!i || !(r ??= cu(i, this.rules))) return;
		let [a, o] = r, s = i[3] && n.tableContent.test(i[3]) ? i[3].replace(n.tableRowBlankLine, "").split("\n") : [], c = o.map((e) => n.tableAlignRight.test(e) ? "right" : n.tableAlignCenter.test(e) ? "center" : n.tableAlignLeft.test(e) ? "left" : null), l = (e, t) => e.map((e, n) => ({
			text: e,
			tokens: this.lexer.inline(e),
			header: t,
			align: c[n]
		}));
		return {
			type: "table",
			raw: V(i[0], "\n"),
			header: l(a, !0),
			align: c,
			rows: s.map((e) => l(to(e, a.length), !1))
		};
	}
	lheading(e) {
		let { block: t, other: n } = this.rules, { pedantic: r } = this.options, i = this.options.gfm && !r, a = this.lexer?.state, o = !r && a?.lastToken?.type === "def", s = o ? t.lheadingAfterDef : t.lheading, c = e.length, l = e, u = 0;
		if (i && s === (o ? fs : ds) && t.paragraph === ps && e.charCodeAt(0) !== gs) {
			let r = e.indexOf("\n");
			if (r === -1 || r + 1 === c || e.charCodeAt(r + 1) === gs) return;
			let i = e.indexOf("\n", r + 1), s = 0;
			if (i === -1 || i + 1 === c || e.charCodeAt(i + 1) === gs) s = r + 1;
			else {
				if (!o && n.lheadingStartBlocker.test(e)) return;
				let r = a?.rejectedTable, i = r && e.startsWith(r) ? ft(t.paragraph) : t.paragraph, l = 0;
				for (; l < c;) {
					let t = i.exec(l ? e.slice(l) : e);
					if (!t) break;
					let r = l + t[0].length, o = r + 1;
					if (o >= c || e.charCodeAt(o) === gs) {
						s = r;
						break;
					}
					let d = e.slice(o);
					if (n.lheadingLineInterrupt.test(d)) {
						s = o;
						break;
					}
					let f = n.tableHeader.exec(d);
					if (!f || n.listSetextUnderline.test(sl(d))) break;
					if (!su(d, a)) {
						cu(f, this.rules) && (u = c - o, s = r);
						break;
					}
					l = o;
				}
			}
			if (s && !function(e, t, n) {
				for (; n !== -1 && n < t;) {
					let r = n + 1, i = r + 3;
					for (; r < i && e.charCodeAt(r) === _s;) r++;
					let a = e.charCodeAt(r);
					if (a === rc || a === tc) return !0;
					if (r >= t) return !1;
					n = e.indexOf("\n", r);
				}
				return !1;
			}(e, s, r)) {
				u && a && (a.lheadingTableStop = u);
				return;
			}
			u && (l = e.slice(0, s));
		}
		let d = s.exec(l);
		if (!d) {
			u && a && (a.lheadingTableStop = u);
			return;
		}
		let f = lu(d[1], e, this.rules, this.options, a);
		if (f >= 0) {
			a && (a.lheadingTableStop = c - f);
			return;
		}
		let p = r ? d[1].trim() : H(d[1]).replace(n.leadingSpaceTab, "");
		return !r && p.includes("\n") && (p = p.replace(n.setextContinuationIndent, "\n")), {
			type: "heading",
			raw: V(d[0], "\n"),
			depth: d[2].charAt(0) === "=" ? 1 : 2,
			text: p,
			tokens: this.lexer.inline(p)
		};
	}
	paragraph(e) {
		let { block: t, other: n } = this.rules, r = this.lexer.state.rejectedTable, i = (r && e.startsWith(r) ? ft(t.paragraph) : t.paragraph).exec(e);
		if (!i) return;
		let a = i[1].endsWith("\n") ? i[1].slice(0, -1) : i[1], o = a.indexOf("\n") === -1 && a.charCodeAt(0) > _s ? a : a.replace(n.leadingSpaceTabGlobal, "");
		return {
			type: "paragraph",
			raw: i[0],
			text: o,
			tokens: this.lexer.inline(o)
		};
	}
	text(e) {
		let { block: t, other: n } = this.rules, r = t.text.exec(e);
		if (!r) return;
		let i = this.lexer?.state, a = this.options.gfm && !this.options.pedantic, o = n.textIndentedContinuation.exec(e.slice(r[0].length))?.[0] ?? "", s = r[0] + o;
		if (o && a) {
			let t = s.lastIndexOf("\n"), r = e.slice(t + 1);
			cu(n.tableHeader.exec(r), this.rules) && !su(r, i) && (s = s.slice(0, t));
		}
		let c = s;
		if (this.options.pedantic) o && (c = r[0] + o.replace(n.codeRemoveIndent, ""));
		else {
			let e = s.charCodeAt(0);
			(e === _s || e === hs) && (c = s.replace(n.leadingSpaceTab, "")), s.length > r[0].length && (c = c.replace(n.setextContinuationIndent, "\n"));
		}
		return {
			type: "text",
			raw: s,
			text: c,
			tokens: this.lexer.inline(c)
		};
	}
	escape(e) {
		if (e.charCodeAt(0) !== ac) return;
		let t = this.rules.inline.escape.exec(e);
		if (t) return {
			type: "escape",
			raw: t[0],
			text: t[1]
		};
	}
	tag(e) {
		if (e.charCodeAt(0) !== nc) return;
		if (this.rules.inline.tag === cc) {
			let t = ts(this, e);
			if (t && !ns(t, t.src.length - e.length)) return;
		}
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
		if (t !== ic && t !== ec) return;
		let n = this.rules.inline.link.exec(e);
		if (!n && this.rules.inline.link === pc && (n = eu(e, ui, "(", this.rules, this)), !n) return;
		let r = n[0].charAt(0) === "!" ? 2 : 1;
		if (!this.options.pedantic && tu(e, n[1], r, this.rules, this)) return;
		let i = n[2];
		if (!this.options.pedantic && this.rules.other.startAngleBracket.test(i)) {
			if (!this.rules.other.endAngleBracket.test(i)) return;
			let e = V(i.slice(0, -1), "\\");
			if ((i.length - e.length) % 2 == 0) return;
		} else {
			let e = io(n[2], "()");
			if (e === -2) return;
			if (e > -1) {
				let t = (n[0].charAt(0) === "!" ? 5 : 4) + n[1].length + e;
				n[2] = n[2].slice(0, e), n[0] = n[0].slice(0, t).trim(), n[3] = "";
			}
		}
		let a = V(n[0].slice(0, -1), "\\");
		if ((n[0].length - a.length) % 2 == 0) return;
		let o = n[2], s = "";
		if (this.options.pedantic) {
			let e = this.rules.other.pedanticHrefTitle.exec(o);
			e && (o = e[1], s = e[3]);
		} else s = n[3] ? n[3].slice(1, -1) : "";
		return this.options.pedantic && (o = o.trim()), this.rules.other.startAngleBracket.test(o) && (o = this.options.pedantic && !this.rules.other.endAngleBracket.test(i.trim()) ? o.slice(1) : o.slice(1, -1)), tl(n, {
			href: o && o.replace(this.rules.inline.anyPunctuation, "$1"),
			title: s && el(s, this.rules, this.options.pedantic)
		}, n[0], this.lexer, this.rules);
	}
	reflink(e, t) {
		let n = e.charCodeAt(0);
		if (n !== ic && n !== ec) return;
		let r = this.rules.inline.reflink.exec(e);
		if (r || (r = this.rules.inline.nolink.exec(e)) && e[r[0].length] !== "[" || this.rules.inline.reflink !== mc || (r = eu(e, di, "[", this.rules, this) || r), !r) return;
		let i = r[0].charAt(0) === "!" ? 2 : 1;
		if (!this.options.pedantic && tu(e, r[1], i, this.rules, this)) return;
		let a = t[ro(r[2] || r[1], this.options.pedantic)];
		if (!a) {
			let e = r[0].charAt(0);
			return this.lexer.state.inRawBlock ? {
				type: "text",
				raw: e,
				text: e,
				escaped: !0
			} : {
				type: "text",
				raw: e,
				text: e
			};
		}
		return tl(r, a, r[0], this.lexer, this.rules);
	}
	emStrong(e, t, n = "") {
		let r = e[0];
		if (r !== "*" && r !== "_") return;
		let i = t.length - e.length, a = go(this, t, r);
		if (a <= i) return;
		let o = this.rules.inline.emStrongLDelim.exec(e);
		if (!o || !o[1] && !o[2] && !o[3] && !o[4]) return;
		let s = n === r, c = i;
		for (; !this.options.pedantic && c > 0 && t[c - 1] === r;) c--;
		let l = [...t.slice(Math.max(0, c - 2), c)].at(-1) ?? "", u = l === "*" || l === "_" || this.rules.inline.punctuation.test(l);
		(c < i || r === "*" && l === "_" && !this.options.pedantic) && (n = l);
		let d = c < i ? u : n === "*" || n === "_" || this.rules.inline.punctuation.test(n);
		if (o[4] && this.rules.other.unicodeAlphaNumeric.test(n)) return;
		let f = o[1] || o[3] || "";
		if (f && n && !d) return;
		let p = [...o[0]].length - 1, m, h, g = p, _ = 0, v = 0, y = 0, b = 0, x = 0, S = !1, C = !1, w = r === "*" ? "_" : "*", T = i - c + p, E = !this.options.pedantic && !!l.trim() && (!!f || r === "*" && !u), D = r === "*" ? this.rules.inline.emStrongRDelimAst : this.rules.inline.emStrongRDelimUnd, O = i + p;
		if (a < O) return;
		t = t.slice(-1 * e.length + p);
		let k = a - O;
		for (D.lastIndex = 0; (o = D.exec(t)) !== null && !(o.index > k);) {
			if (!(m = o[1] || o[2] || o[3] || o[4] || o[5] || o[6])) continue;
			h = [...m].length;
			let n = h > g - p, i = h <= v && _l(y, h), a = !n && !s && !v && !C && x > 0 && !this.options.pedantic && !!(o[5] || o[6]) && _l(x, h);
			if (i || a) {
				for (; b < o.index && t[b] !== w;) b++;
				b < o.index && (i &&= S, a = !1);
			}
			if (o[3] || o[4]) {
				g += h, x = h;
				continue;
			}
			if ((!a && (o[5] || o[6]) || E && n) && T % 3 && !((T + h) % 3)) {
				if (s && (o[5] || o[6])) break;
				i ? (_ -= h, v -= h) : (_ += h, !this.options.pedantic && (o[5] || o[6]) && (v += h, y = h));
				continue;
			}
			let c = S && n;
			if (i && (c || g <= h)) {
				if (c) {
					_ -= h, v -= h, S = !1;
					continue;
				}
				if (h !== v || D.lastIndex > k) break;
				v = 0, _ -= h, k = t.indexOf(r, D.lastIndex);
				continue;
			}
			if (g -= h, a && (S = !0), i && (C = !0), x = 0, n && (v = 0), g > 0) continue;
			h = Math.min(h, h + g + _);
			let l = [...o[0]][0].length, u = e.slice(0, p + o.index + l + h);
			if (Math.min(p, h) % 2) {
				let e = u.slice(1, -1);
				return {
					type: "em",
					raw: u,
					text: e,
					tokens: this.lexer.inlineTokens(e)
				};
			}
			let d = u.slice(2, -2);
			return {
				type: "strong",
				raw: u,
				text: d,
				tokens: this.lexer.inlineTokens(d)
			};
		}
	}
	codespan(e) {
		if (e.charCodeAt(0) !== oc) return;
		let t = this.rules.inline.code === uc ? function(e, t) {
			if (lo === 0) return;
			let n = U.get(e)?.at(-1)?.code;
			return n && n.currentSrc === t ? n : void 0;
		}(this, e) : void 0, n = t ? rs(e, 0) : 0;
		if (t?.unclosed?.has(n)) return;
		let r = this.rules.inline.code.exec(e);
		if (!r) {
			t && (t.unclosed ??= new Set()).add(n);
			return;
		}
		let i = r[2].replace(this.rules.other.newLineCharGlobal, " "), a = this.rules.other.nonSpaceChar.test(i), o = this.rules.other.startingSpaceChar.test(i) && this.rules.other.endingSpaceChar.test(i);
		return a && o && (i = i.slice(1, -1)), {
			type: "codespan",
			raw: r[0],
			text: i
		};
	}
	br(e) {
		let t = e.charCodeAt(0);
		if (t !== _s && t !== ac && t !== gs) return;
		let n = this.rules.inline.br.exec(e);
		if (n) return {
			type: "br",
			raw: n[0]
		};
	}
	del(e, t, n = "") {
		if (e.charCodeAt(0) !== sc) return;
		let r = t.length - e.length, i = es(this, t);
		if (i <= r) return;
		let a = this.rules.inline.delLDelim.exec(e);
		if (!a || a[1] && n && n !== "*" && n !== "_" && !(r > 0 && t[r - 1] === "_") && !this.rules.inline.punctuation.test(n)) return;
		let o = [...a[0]].length - 1, s, c, l = o, u = this.rules.inline.delRDelim, d = r + o;
		if (i < d) return;
		t = t.slice(-1 * e.length + o);
		let f = i - d;
		for (u.lastIndex = 0; (a = u.exec(t)) !== null && !(a.index > f);) {
			if (!(s = a[1] || a[2] || a[3] || a[4] || a[5] || a[6]) || (c = [...s].length) !== o) continue;
			if (a[3] || a[4]) {
				l += c;
				continue;
			}
			if ((l -= c) > 0) continue;
			c = Math.min(c, c + l);
			let t = [...a[0]][0].length, n = e.slice(0, o + a.index + t + c), r = n.slice(o, -o);
			return {
				type: "del",
				raw: n,
				text: r,
				tokens: this.lexer.inlineTokens(r)
			};
		}
	}
	autolink(e) {
		if (e.charCodeAt(0) !== nc) return;
		let t = this.rules.inline.autolink.exec(e);
		if (!t) return;
		let n = t[1], r = t[2] === "@" ? `mailto:${n}` : n;
		return {
			type: "link",
			raw: t[0],
			text: n,
			href: r,
			autolink: !0,
			tokens: [{
				type: "text",
				raw: n,
				text: n
			}]
		};
	}
	url(e) {
		let t = this.rules.inline.url.exec(e);
		if (!t) return;
		let n = t[2] === "@", r = n ? t[0] : t[0].slice(0, co(t[0])), i = !t[1] && r.includes("\\") ? r.replace(this.rules.inline.anyPunctuation, "$1") : r, a = i;
		return n ? a = `mailto:${i}` : t[1] === "www." && (a = `http://${i}`), {
			type: "link",
			raw: r,
			text: i,
			href: a,
			autolink: !0,
			tokens: [{
				type: "text",
				raw: i,
				text: i
			}]
		};
	}
	inlineText(e) {
		return hu(e, this.rules.inline.text, this.lexer.state.inRawBlock, !this.options.pedantic);
	}
}, { prototype: K } = G, fu = {
	space: K.space,
	code: K.code,
	fences: K.fences,
	heading: K.heading,
	hr: K.hr,
	blockquote: K.blockquote,
	list: K.list,
	html: K.html,
	def: K.def,
	table: K.table,
	lheading: K.lheading,
	paragraph: K.paragraph,
	text: K.text
}, pu = {};
function mu(e) {
	let { lexer: t } = e, n = t.options?.extensions;
	if (t.tokenizer !== e || n?.block?.length || n?.startBlock?.length || t.blockTokens !== pu.blockTokens || t.inline !== pu.inline) return !1;
	for (let t in fu) {
		let n = t;
		if (e[n] !== fu[n]) return !1;
	}
	return !0;
}
function hu(e, t, n, r = !1) {
	let i = t.exec(e);
	if (!i) return;
	let a = r ? function(e) {
		let t = e.indexOf(" \n");
		if (t === -1) return e;
		let n = "", r = 0;
		for (; t !== -1;) (t === 0 || e.charCodeAt(t - 1) !== _s) && (n += e.slice(r, t), r = t + 1), t = e.indexOf(" \n", t + 2);
		return r === 0 ? e : n + e.slice(r);
	}(i[0]) : i[0];
	return {
		type: "text",
		raw: i[0],
		text: n ? a : L.numericCharacterReference.test(a) ? a.replace(L.numericCharacterReferenceOrAmpersand, (e, t, n) => {
			let r = _a(t, n);
			return r === "&" ? "&amp;" : r;
		}) : a,
		escaped: n
	};
}
var gu = 9, _u = 10, ed = 32, td = 33, nd = 35, rd = 42, id = 43, ad = 45, od = 48, sd = 57, cd = 60, ld = 62, ud = 63, dd = 70, fd = 72, pd = 91, md = 92, hd = 95, gd = 96, _d = 102, ef = 104, tf = 109, nf = 119, rf = 120, af = 126, of = { ...R.normal }, sf = { ...R.gfm }, cf = { ...R.pedantic }, lf = { ...z.normal }, uf = { ...z.gfm }, df = { ...z.breaks }, ff = { ...z.pedantic }, pf = z.normal.blockSkip, q = {
	...fu,
	emStrong: G.prototype.emStrong,
	del: G.prototype.del,
	escape: G.prototype.escape,
	tag: G.prototype.tag,
	link: G.prototype.link,
	reflink: G.prototype.reflink,
	codespan: G.prototype.codespan,
	br: G.prototype.br,
	autolink: G.prototype.autolink,
	url: G.prototype.url,
	inlineText: G.prototype.inlineText
};
function mf(e, t) {
	let n = t;
	for (; e[n - 1] === "\\";) n--;
	return (t - n) % 2 != 0;
}
function hf(e, t, n, r, i, a, o) {
	if (mf(e, t)) return -1;
	let s = r === cc, c = i === lc || i === ff.autolink, l = !s || ns(a, t), u = !c || n !== "<";
	if (!l && !u) return -1;
	let d = gc(e.slice(t), r, i, l, u, s, c, o);
	return d && d[0] ? t + d[0].length : -1;
}
function gf(e, t) {
	return t + (e.codePointAt(t) > 65535 ? 2 : 1);
}
function _f(e) {
	return e === lf.reflinkSearch || e === ff.reflinkSearch;
}
function ep(e, t) {
	if (_f(t)) return [e[1] ?? "", e[2] ?? e[3]];
	let n = e[0], r = n.charAt(0) === "!" ? 2 : 1;
	if (n.endsWith("][]")) return ["", n.slice(r, -3)];
	let i = n.lastIndexOf("[") + 1;
	return [n.slice(r, Math.max(r, i - 2)), n.slice(i, -1)];
}
var tp = new WeakSet();
function np(e, t, n) {
	let r = n || _, i = r.tokenizer;
	if (t && e.includes("\r") && (e = e.replace(L.carriageReturn, "\n")), !i && !r.extensions && !r.hooks?.emStrongMask) {
		let r = new J(n);
		return t ? r.inlineTokens(e) : r.lex(e);
	}
	let a = i?.lexer, o = i?.options, s = i?.rules, c = new J(n);
	tp.add(c);
	try {
		return t ? c.inlineTokens(e) : c.lex(e);
	} finally {
		tp.delete(c), i && a && o && s && tp.has(a) && (i.lexer = a, i.options = o, i.rules = s);
	}
}
var J = (c = new WeakMap(), l = new WeakMap(), u = new WeakMap(), d = new WeakMap(), f = new WeakSet(), class {
	constructor(e) {
		T(this, f), b(this, "tokens", void 0), b(this, "options", void 0), b(this, "state", void 0), b(this, "inlineQueue", void 0), b(this, "tokenizer", void 0), i(this, c, void 0), i(this, l, void 0), i(this, u, !1), i(this, d, 0), this.tokens = [], this.tokens.links = Object.create(null), this.options = y(e), this.options.tokenizer = this.options.tokenizer || new G(), this.tokenizer = this.options.tokenizer, this.tokenizer.options = this.options, this.tokenizer.lexer = this, this.inlineQueue = [], this.state = {
			inLink: !1,
			inRawBlock: !1,
			linkEmitted: !1,
			linkParenPossible: !0,
			top: !0,
			inBlockquote: !1
		};
		let t = {
			other: L,
			block: R.normal,
			inline: z.normal
		};
		this.options.pedantic ? (t.block = R.pedantic, t.inline = z.pedantic) : this.options.gfm && (t.block = R.gfm, t.inline = this.options.breaks ? z.breaks : z.gfm), o(c, this, t), this.tokenizer.rules = t;
	}
	static get rules() {
		return {
			block: R,
			inline: z
		};
	}
	static lex(e, t) {
		return np(e, !1, t);
	}
	static lexInline(e, t) {
		return np(e, !0, t);
	}
	lex(e) {
		e.includes("\r") && (e = e.replace(L.carriageReturn, "\n"));
		let t = s(d, this);
		o(d, this, this.inlineQueue.length === 0 ? this.tokens.length : 0);
		try {
			this.blockTokens(e, this.tokens);
		} finally {
			o(d, this, t);
		}
		for (let e = 0; e < this.inlineQueue.length; e++) {
			let t = this.inlineQueue[e];
			this.state.inRawBlock = !1, this.state.inLink = !1, this.inlineTokens(t.src, t.tokens);
		}
		return this.inlineQueue = [], this.tokens;
	}
	blockTokens(e, t = [], n = !1) {
		let r = a(f, this, rp).call(this), i = this.state.lastToken, c = this.state.top, p = t === this.tokens ? s(d, this) : 0, m = this.options.pedantic;
		m && (e = e.replace(L.tabCharGlobal, "    ").replace(L.spaceLine, ""));
		let h = !1, g = 0, _ = 1 / 0, v, y = -1, b = !1, x = this.options.gfm && !m, S = x && r.paragraph === q.paragraph, C = r.rules.block, w = m ? cf : this.options.gfm ? sf : of, T = C.newline === w.newline && C.code === w.code && C.fences === w.fences && C.heading === w.heading && C.hr === w.hr && C.blockquote === w.blockquote && C.list === w.list && C.html === w.html && C.def === w.def && C.table === w.table && C.lheading === w.lheading && C.lheadingAfterDef === w.lheadingAfterDef && C.text === w.text && r.space === q.space && r.code === q.code && r.fences === q.fences && r.heading === q.heading && r.hr === q.hr && r.blockquote === q.blockquote && r.list === q.list && r.html === q.html && r.def === q.def && r.table === q.table && r.lheading === q.lheading;
		for (; e;) {
			if (this.state.top = c, e.length < _) _ = e.length;
			else {
				a(f, this, pp).call(this, e.charCodeAt(0));
				break;
			}
			this.state.lastToken = t.length > p ? t.at(-1) : void 0;
			let i;
			if (this.options.extensions?.block && (i = a(f, this, up).call(this, this.options.extensions.block, e, t))) {
				e = e.substring(i.raw.length), t.push(i), h = !1;
				continue;
			}
			let d = e.length === y, w = d && b, E = !T && !w, D = 0, O = 0, k = 0, A;
			if (T && !w) {
				if ((O = e.charCodeAt(0)) === ed) {
					for (D = 1; D < 4 && e.charCodeAt(D) === ed;) D++;
					k = D < 4 ? e.charCodeAt(D) : ed;
				} else k = O;
			}
			if ((E || O === _u || O === ed || O === gu) && (i = r.space(e))) {
				e = e.substring(i.raw.length);
				let n = t.length > p ? t.at(-1) : void 0;
				i.raw.length === 1 && n !== void 0 ? (n.raw += i.raw, n === s(l, this) && o(u, this, i.raw === "\n")) : (t.push(i), h = !1);
				continue;
			}
			if ((E || D === 4 || k === gu) && (i = r.code(e))) {
				e = e.substring(i.raw.length);
				let n = t.length > p ? t.at(-1) : void 0;
				n?.type === "paragraph" || n?.type === "text" ? (a(f, this, dp).call(this, n, i.raw, V(i.text, "\n").replace(L.leadingSpaceTabGlobal, ""), !1, d), h && i.raw.includes("\n") && L.lheadingContInterrupt.test(i.raw) && (h = !1)) : (t.push(i), h = !1);
				continue;
			}
			if ((E || !m && D < 4 && (k === gd || k === af)) && (i = r.fences(e)) || (E || D < 4 && k === nd) && (i = r.heading(e)) || (E || D < 4 && (k === ad || k === hd || k === rd)) && (i = r.hr(e)) || (E || D < 4 && k === ld) && (i = r.blockquote(e)) || (E || D < 4 && (k === rd || k === id || k === ad || k >= od && k <= sd)) && (i = r.list(e)) || (E || (m ? D === 4 || k === cd : D < 4 && k === cd)) && (i = r.html(e))) {
				e = e.substring(i.raw.length), t.push(i), h = !1;
				continue;
			}
			if ((E || (m ? D === 4 || k === pd : D < 4 && k === pd || (D === 4 || k === gu) && this.state.lastToken?.type === "def")) && (i = r.def(e))) {
				e = e.substring(i.raw.length);
				let n = t.length > p ? t.at(-1) : void 0;
				n?.type === "paragraph" || n?.type === "text" ? (a(f, this, dp).call(this, n, i.raw, i.raw.replace(L.leadingSpaceTabGlobal, ""), !1, d), h && i.raw.includes("\n") && L.lheadingContInterrupt.test(i.raw) && (h = !1)) : (this.tokens.links[i.tag] || (this.tokens.links[i.tag] = {
					href: i.href,
					title: i.title
				}), t.push(i), h = !1);
				continue;
			}
			if (!w && (!T || x && (A = e.indexOf("\n") !== -1)) && (i = r.table(e))) {
				e = e.substring(i.raw.length), t.push(i), h = !1;
				continue;
			}
			if (h && e.length < g && (h = !1, g = 0), !w && !h && (!T || (A ?? e.indexOf("\n") !== -1))) {
				if (i = r.lheading(e)) {
					e = e.substring(i.raw.length), t.push(i), g = 0;
					continue;
				}
				this.state.lheadingTableStop ? (g = this.state.lheadingTableStop, this.state.lheadingTableStop = void 0) : g = 0;
			}
			let j = this.options.extensions?.startBlock ? a(f, this, fp).call(this, e, this.options.extensions.startBlock) : e;
			if (this.state.top && (i = r.paragraph(j))) {
				let r = t.length > p ? t.at(-1) : void 0;
				if ((n || r === v && S) && r?.type === "paragraph") {
					let e = i.text;
					if (w) {
						let t = L.leadingSpaceTab.exec(i.raw)?.[0] ?? "", n = L.leadingSpaceTab.exec(e)?.[0].length ?? 0;
						e = t.substring(0, t.length - n) + e;
					}
					a(f, this, dp).call(this, r, i.raw, e, !0, d), v = r;
				} else t.push(i), v = i;
				if (n = j.length !== e.length, e = e.substring(i.raw.length), y = -1, n && i.raw.length === j.length && !i.raw.endsWith("\n") && !C.newline.test(e)) {
					y = e.length;
					let t = i.raw.lastIndexOf("\n") + 1;
					b = i.raw.substring(t).replace(L.leadingSpaceTab, "") !== "" || t === 0 && w;
				}
				h = !1;
			} else if (i = r.text(e)) {
				(e = e.substring(i.raw.length)).indexOf("\n", 1) !== -1 && !m && T && r.text === q.text && (h ? L.lheadingLineInterrupt.test(i.raw) && (h = !1) : !L.lheadingStartBlocker.test(i.raw) && !L.lheadingLineInterrupt.test(i.raw) && (h = !0));
				let n = t.length > p ? t.at(-1) : void 0;
				n?.type === "text" ? a(f, this, dp).call(this, n, i.raw, i.text, !0) : t.push(i);
			} else if (e) {
				a(f, this, pp).call(this, e.charCodeAt(0));
				break;
			}
		}
		return this.state.top = c, this.state.rejectedTable = void 0, this.state.lastToken = i, t;
	}
	inline(e, t = []) {
		return this.inlineQueue.push({
			src: e,
			tokens: t
		}), t;
	}
	inlineTokens(e, t = []) {
		a(f, this, rp).call(this);
		let n = this.state.linkParenPossible;
		this.state.linkParenPossible = e.includes(")");
		try {
			return a(f, this, ap).call(this, e, t);
		} finally {
			this.state.linkParenPossible = n;
		}
	}
});
function rp() {
	let e = this.tokenizer;
	return e.lexer !== this && (e.lexer = this, e.options = this.options, e.rules = s(c, this)), e;
}
function ip(e) {
	if (!e.includes("[")) return !1;
	let { link: t, blockSkip: n, tag: r, autolink: i, reflinkSearch: a } = this.tokenizer.rules.inline, o = e.includes("``") ? function(e, t, n, r, i) {
		let { codeSpanBoundary: a } = L, o, s = new Set(), c = 0, l = "", u = 0, d;
		for (a.lastIndex = 0; d = a.exec(e);) {
			let f = d.index, p = d[0].length, m = d[0].charAt(0);
			if (m === "<") {
				let t = hf(e, f, d[0], n, r, o ??= {
					src: e,
					currentSrc: e
				}, i);
				a.lastIndex = t === -1 ? f + 1 : t;
			} else if (m === "[") c++;
			else if (m === "]") {
				let e = c > 0 && p > 1 && t.exec("[a" + d[0]);
				a.lastIndex = f + (e && e[0].length > 2 ? e[0].length - 2 : 1), c > 0 && c--;
			} else if (d[0] === "\\`") l += e.slice(u, f) + "\\+", u = f + p;
			else if (m === "`") {
				let t = s.has(p) ? -1 : is(e, f + p, p);
				t === -1 ? (s.add(p), l += e.slice(u, f) + "+".repeat(p), u = f + p) : (l += e.slice(u, f + p) + e.slice(f + p, t).replaceAll("`", "+"), u = t, a.lastIndex = t + p);
			}
		}
		return l + e.slice(u);
	}(e, t, r, i, this.options.pedantic) : e, s, c = "", l = 0, u;
	n.lastIndex = 0;
	do {
		if (!(u = n.exec(o))) break;
		n.global || (n.lastIndex = u.index + u[0].length);
		let a = u.index + (u[2] ? u[2].length : 0);
		if (e.charAt(a) === "<") {
			let t = hf(e, a, u[0], r, i, s ??= {
				src: e,
				currentSrc: e
			}, this.options.pedantic);
			if (t === -1) {
				n.lastIndex = a + 1;
				continue;
			}
			n.lastIndex = t;
		} else if (e.charAt(a) === "[") {
			if (!t.test(u[0])) {
				n.lastIndex = a + 1;
				continue;
			}
			if (e.charAt(a - 1) !== "!" || mf(e, a - 1)) return n.lastIndex = 0, !0;
		} else mf(e, a) && (n.lastIndex = a);
		if (n.lastIndex <= a) {
			n.lastIndex = gf(e, a);
			continue;
		}
		let d = e.slice(a, n.lastIndex);
		(d.includes("[") || d.includes("]")) && (c += e.slice(l, a) + " [] ", l = n.lastIndex);
	} while (n.global);
	if (n.lastIndex = 0, l && (e = c + e.slice(l), io(e, "[]") !== -1)) return !0;
	let d = !1;
	for (a.lastIndex = 0; !d && (u = a.exec(e)) && (u[0].length < 2 || mf(e, u.index) || !Object.hasOwn(this.tokens.links, ro(ep(u, a)[1], this.options.pedantic)) ? a.lastIndex = gf(e, u.index) : d = u[0].charAt(0) !== "!", a.global););
	return a.lastIndex = 0, d;
}
function ap(e, t) {
	let n = e.includes("*") || e.includes("_") || e.includes("~"), r = e.indexOf("<"), i = r !== -1 && e.indexOf("<", r + 1) !== -1 ? {
		src: e,
		currentSrc: e
	} : void 0, o = e.includes("\\`") ? { currentSrc: e } : void 0, s = this.tokenizer, c = s.emStrong === q.emStrong && s.del === q.del, l = c && s.escape === q.escape && s.tag === q.tag && s.link === q.link && s.reflink === q.reflink && s.codespan === q.codespan && s.br === q.br && s.autolink === q.autolink, u = s.rules.inline, d = this.options.pedantic ? ff : this.options.gfm ? this.options.breaks ? df : uf : lf, p = l && u.escape === d.escape && u.tag === d.tag && u.link === d.link && u.reflink === d.reflink && u.nolink === d.nolink && u.emStrongLDelim === d.emStrongLDelim && u.code === d.code && u.br === d.br && u.delLDelim === d.delLDelim && u.autolink === d.autolink, m = n || this.options.hooks?.emStrongMask || !c || u.emStrongLDelim !== d.emStrongLDelim || u.delLDelim !== d.delLDelim ? a(f, this, lp).call(this, e, o !== void 0, i) : e;
	if (!n && !i && !o) return a(f, this, op).call(this, e, m, t, !1, p);
	let h = n && p && !this.options.extensions?.inline?.length && s.url === q.url && s.inlineText === q.inlineText;
	{
		let e = n ? m : void 0, t = i;
		{
			let n = e === void 0 ? {} : uo(e);
			t && (n.tag = t), o && (n.code = o, lo++);
			let r = U.get(s);
			r ? r.push(n) : U.set(s, [n]);
		}
	}
	try {
		return a(f, this, op).call(this, e, m, t, h, p, i, o);
	} finally {
		po(s);
	}
}
function op(e, t, n, r, i, o, s) {
	let c = this.tokenizer, l = c.url === q.url && c.inlineText === q.inlineText && function(e) {
		if (e.url === ua.url) {
			if (e.text === ua.text) return fa;
			if (e.text === da.text) return pa;
		}
	}(c.rules.inline), u = e.length, d = l && e.includes("@") ? e.matchAll(l.bare) : void 0, p = d?.next().value, m = l && (l.textStop.test(e) ? l.text : l.plainText), h = !1, g = "", _ = 1 / 0, v = -1, y = 0;
	for (; e;) {
		if (o && (o.currentSrc = e), s && (s.currentSrc = e), e.length < _) _ = e.length;
		else {
			a(f, this, pp).call(this, e.charCodeAt(0));
			break;
		}
		h || (g = ""), h = !1;
		let b;
		if (this.options.extensions?.inline && (b = a(f, this, up).call(this, this.options.extensions.inline, e, n))) {
			e = e.substring(b.raw.length), n.push(b);
			continue;
		}
		let x = e.charCodeAt(0);
		if (x === md && this.options.gfm && !this.options.pedantic && !this.state.inLink && (!l || p) && c.escape === q.escape && L.startsWithEmailEscape.test(e)) {
			let t = u - e.length, r;
			if (l) {
				for (; p && p.index + p[0].length <= t;) p = d.next().value;
				r = !!p && p.index + p[1].length <= t;
			} else {
				let e = n.at(-1);
				r = t >= y && (e?.type !== "text" && e?.type !== "escape" || !L.emailLocalChar.test(e.raw.slice(-1)));
			}
			if (r) {
				if (b = c.url(e)) {
					e = e.slice(b.raw.length), n.push(b);
					continue;
				}
				y = t + e.match(L.emailLocalRun)[0].length;
			}
		}
		if ((!i || x === md) && (b = c.escape(e))) {
			e = e.substring(b.raw.length), n.push(b);
			continue;
		}
		let S = !this.options.pedantic && x === cd && (!i || e.charCodeAt(1) === td || e.charCodeAt(1) === ud);
		if (S && (b = c.autolink(e))) {
			e = e.slice(b.raw.length), n.push(b);
			continue;
		}
		if ((!i || x === cd) && (b = c.tag(e)) || (!i || x === pd || x === td) && (b = c.link(e))) {
			e = e.substring(b.raw.length), n.push(b);
			continue;
		}
		if ((!i || x === pd || x === td) && (b = c.reflink(e, this.tokens.links))) {
			e = e.substring(b.raw.length);
			let t = n.at(-1);
			b.type === "text" && t?.type === "text" && !!t.escaped == !!b.escaped ? (t.raw += b.raw, t.text += b.text) : n.push(b);
			continue;
		}
		if (r && (x === rd || x === hd || x === af)) {
			let r = t.length - e.length, i = x === af, a = i ? es(c, t) : go(c, t, x === rd ? "*" : "_"), o = 0;
			if (a <= r || !i && r >= v) {
				let n = !1;
				if (x === hd && d && !this.state.inLink) {
					for (; p && p.index + p[0].length <= r;) p = d.next().value;
					n = !!p && p.index + p[1].length <= r;
				}
				if (!n) {
					let n = 1;
					for (; n < e.length && e.charCodeAt(n) === x;) n++;
					if (a <= r) o = n;
					else if (v = r + n, n > 2) {
						let e = _o(c, t, x === rd ? "*" : "_", r + n);
						n > e && (o = n - e);
					}
				}
			}
			if (o > 0) {
				let t = e.slice(0, o), s = n.at(-1);
				s?.type === "text" && !!s.escaped === this.state.inRawBlock ? (s.raw += t, s.text += t) : n.push({
					type: "text",
					raw: t,
					text: t,
					escaped: this.state.inRawBlock
				}), e = e.slice(o), (a <= r || x !== hd) && (g = i ? "~" : x === rd ? "*" : "_"), h = !0;
				continue;
			}
		}
		if ((!i || x === rd || x === hd) && (b = c.emStrong(e, t, g)) || (!i || x === gd) && (b = c.codespan(e)) || (!i || x === ed || x === md || x === _u) && (b = c.br(e)) || (!i || x === af) && (b = c.del(e, t, g)) || !S && (!i || x === cd) && (b = c.autolink(e))) {
			e = e.substring(b.raw.length), n.push(b);
			continue;
		}
		let C = 1 / 0, w = 1 / 0;
		if (d && !this.state.inLink) {
			let t = u - e.length;
			for (; p && p.index + p[0].length <= t;) p = d.next().value;
			p && (C = p.index + p[1].length - t, w = p.index + p[0].length - t);
		}
		if (!this.state.inLink && (!l || C <= 0 || (x === ef || x === fd || x === _d || x === dd || x === nf || x === tf || x === rf) && l.urlStart.test(e)) && (b = c.url(e))) {
			e = e.substring(b.raw.length), n.push(b);
			continue;
		}
		let T = this.options.extensions?.startInline ? a(f, this, fp).call(this, e, this.options.extensions.startInline) : e;
		if (C > 0 && w < T.length && (T = T.slice(0, C)), b = m ? hu(T, m, this.state.inRawBlock, !this.options.pedantic) : c.inlineText(T)) {
			if (e = e.substring(b.raw.length), b.raw.slice(-1) !== "_") {
				let e = b.raw, t = e.charCodeAt(e.length - 1);
				g = t >= 56320 && t <= 57343 && e.length >= 2 && e.charCodeAt(e.length - 2) >= 55296 && e.charCodeAt(e.length - 2) <= 56319 ? e.slice(-2) : e.slice(-1);
			}
			h = !0;
			let t = n.at(-1);
			t?.type === "text" && !!t.escaped == !!b.escaped ? (t.raw += b.raw, t.text += b.text) : n.push(b);
		} else if (e) {
			a(f, this, pp).call(this, e.charCodeAt(0));
			break;
		}
	}
	return n;
}
function sp(e, t, n) {
	let { blockSkip: r, tag: i, autolink: a } = this.tokenizer.rules.inline, o = i === cc, s = a === lc || a === ff.autolink, c = !!(n && e !== t), l = "", u = 0, d;
	r.lastIndex = 0;
	do {
		if (!(d = r.exec(e))) break;
		let f = d.index + (d[2] ? d[2].length : 0), p = d.index + d[0].length, m = d.groups?.b;
		if (m && t[p - m.length - 1] === "`") r.lastIndex = f + m.length;
		else {
			if (e.charAt(f) === "<") {
				let e = !o || !n || ns(n, f), l = !s || !n || d[0] !== "<" || c && (n.lastGt ??= t.lastIndexOf(">")) > f;
				if (!e && !l) {
					r.lastIndex = f + 1;
					continue;
				}
				let u = gc(t.slice(f), i, a, e, l, o, s, this.options.pedantic);
				if (!u) {
					r.lastIndex = f + 1;
					continue;
				}
				p = f + u[0].length, r.lastIndex = p;
			}
			p - f < 2 ? r.lastIndex = gf(e, f) : (l += e.slice(u, f) + "[" + "a".repeat(p - f - 2) + "]", u = p);
		}
	} while (r.global);
	return r.lastIndex = 0, l + e.slice(u);
}
function cp(e, t) {
	let { urlStart: n, urlDomain: r, notBeforeProtocol: i, notBeforeWww: a, urlEnd: o, urlEndOrDelimiter: s, urlDelimiters: c } = this.tokenizer.rules.other, { url: l } = this.tokenizer.rules.inline, u = "", d = 0, f, p = -1, m;
	for (n.lastIndex = 0; m = n.exec(e);) {
		let h = m.index, g = m[0] === "www." ? a : i, _;
		if (h > 0 && g.test(t[h - 1]) || ((!f || f.index < h) && (s.lastIndex = h, f = s.exec(e)), f[1] !== void 0) || (p < h && (o.lastIndex = h, p = o.exec(t).index), f.index >= p)) continue;
		if (l === uf.url) {
			if (r.lastIndex = n.lastIndex, !r.test(t)) continue;
			_ = t.slice(h, p);
		} else {
			let e = l.exec(t.slice(h, p));
			if (!e?.[0] || e[2] === "@") continue;
			_ = e[0];
		}
		let v = h + co(_);
		u += e.slice(d, h) + e.slice(h, v).replace(c, "a"), d = v, n.lastIndex = Math.max(n.lastIndex, h + _.length);
	}
	return u + e.slice(d);
}
function lp(e, t, n) {
	let r = e;
	if (e.includes("[") && function(e) {
		if (!e) return !1;
		for (let t in e) if (Object.hasOwn(e, t)) return !0;
		return !1;
	}(this.tokens.links)) {
		let t = this.tokenizer.rules.inline.reflinkSearch, n = (e) => {
			let r = "", i = 0, o;
			for (t.lastIndex = 0; o = t.exec(e);) {
				let s = o.index, c = s + o[0].length;
				if (o[0].length < 2 || mf(e, s)) t.lastIndex = gf(e, s);
				else {
					let [l, u] = ep(o, t), d = Object.hasOwn(this.tokens.links, ro(u, this.options.pedantic)), p = o[0].charAt(0) === "!";
					if (d && (p || !a(f, this, ip).call(this, l))) r += e.slice(i, s) + "[" + "a".repeat(o[0].length - 2) + "]", i = c;
					else if (l) {
						let a = s + (p ? 2 : 1);
						r += e.slice(i, a) + (l.includes("[") && (!_f(t) || l.includes("]")) ? n(l) : l), i = a + l.length, c = i + 1;
					}
					t.lastIndex = c;
				}
				if (!t.global) break;
			}
			return t.lastIndex = 0, r + e.slice(i);
		};
		r = n(e);
	}
	let i = this.tokenizer.rules.inline, { anyPunctuationOutsideCode: o } = i;
	return t && o === dc ? r = function(e) {
		let { backtickRunOrEscape: t } = L, n = new Set(), r = "", i = 0, a;
		for (t.lastIndex = 0; a = t.exec(e);) {
			let o = a.index, s = a[0].length;
			if (a[1]) r += e.slice(i, o) + "+".repeat(s), i = o + s;
			else if (!n.has(s)) {
				let a = is(e, o + s, s);
				a === -1 ? n.add(s) : (r += e.slice(i, o + s) + e.slice(o + s, a).replaceAll("`", "+"), i = a, t.lastIndex = a + s);
			}
		}
		return r + e.slice(i);
	}(r) : (o !== dc || r.includes("\\") || r.includes("`")) && (r = r.replace(o, (e, t, n) => n ? "+".repeat(e.length) : t ? t + e.slice(t.length, -t.length).replaceAll("`", "+") + t : e)), (i.blockSkip !== pf || r.includes("[") || r.includes("`") || r.includes("<")) && (r = a(f, this, sp).call(this, r, e, n)), this.options.gfm && !this.options.pedantic && !this.state.inLink && this.tokenizer.url === q.url && (r.includes("://") || r.includes("www.")) && (r = a(f, this, cp).call(this, r, e)), r = this.options.hooks?.emStrongMask?.(r) ?? r;
}
function up(e, t, n) {
	for (let r = 0; r < e.length; r++) {
		let i = e[r].call({ lexer: this }, t, n);
		if (i) return i;
	}
}
function dp(e, t, n, r = !1, i = !1) {
	let a = e === s(l, this) ? s(u, this) : e.raw.endsWith("\n");
	e.raw += (a || i ? "" : "\n") + t, o(l, this, e), o(u, this, t.length > 0 ? t.endsWith("\n") : a || !i), e.text += (i ? "" : "\n") + n, r && this.inlineQueue.pop(), this.inlineQueue.at(-1).src = e.text;
}
function fp(e, t) {
	let n = 1 / 0, r = e.slice(1);
	for (let e = 0; e < t.length; e++) {
		let i = t[e].call({ lexer: this }, r);
		typeof i == "number" && i >= 0 && (n = Math.min(n, i));
	}
	return n < 1 / 0 ? e.slice(0, n + 1) : e;
}
function pp(e) {
	let t = "Infinite loop on byte: " + e;
	if (this.options.silent) console.error(t);
	else throw Error(t);
}
pu.blockTokens = J.prototype.blockTokens, pu.inline = J.prototype.inline;
var mp = class {
	constructor() {
		b(this, "parser", void 0);
	}
	strong({ text: e, tokens: t }) {
		return t && this.parser ? this.parser.parseInline(t, this) : e;
	}
	em({ text: e, tokens: t }) {
		return t && this.parser ? this.parser.parseInline(t, this) : e;
	}
	codespan({ text: e }) {
		return e;
	}
	del({ text: e, tokens: t }) {
		return t && this.parser ? this.parser.parseInline(t, this) : e;
	}
	html({ text: e }) {
		return e;
	}
	text({ text: e }) {
		return e;
	}
	link({ text: e, tokens: t }) {
		return t && this.parser ? this.parser.parseInline(t, this) : e;
	}
	image({ text: e, tokens: t }) {
		return t && this.parser ? this.parser.parseInline(t, this) : e;
	}
	br() {
		return "\n";
	}
	checkbox({ raw: e }) {
		return e;
	}
}, hp = mp.prototype.text;
function gp(e, t, n = !1) {
	let r;
	for (let i = 0; i < e.length; i++) {
		let a = e[i], o = a, s = a.type === "codespan" || a.type === "escape" || n && a.type === "text";
		if (s || t && a.type === "text" && a.text.includes("&")) {
			let e = B(a.text, s);
			e !== a.text && (o = {
				...a,
				text: e
			});
		} else if (a.type === "link" && a.autolink) {
			let e = B(a.text, !0), n = a.tokens, r = n && (n.length === 1 && n[0].type === "text" && n[0].text === a.text ? e === a.text ? n : [{
				...n[0],
				text: e
			}] : gp(n, t, !0));
			(e !== a.text || r !== n) && (o = r === n ? {
				...a,
				text: e
			} : {
				...a,
				text: e,
				tokens: r
			});
		} else if ("tokens" in a && a.tokens) {
			let e = gp(a.tokens, t, n);
			e !== a.tokens && (o = {
				...a,
				tokens: e
			});
		}
		o === a ? r && r.push(a) : (r ||= e.slice(0, i)).push(o);
	}
	return r || e;
}
var _p = class {
	constructor(e) {
		b(this, "options", void 0), b(this, "parser", void 0), this.options = e || _;
	}
	space(e) {
		return "";
	}
	code({ text: e, lang: t, escaped: n }) {
		let r = (t || "").trim().match(L.notSpaceStart)?.[0], i = e ? `${e.replace(L.endingNewline, "")}
` : "", a = n ? i : B(i, !0);
		return r ? `<pre><code class="language-${B(r)}">${a}</code></pre>
` : `<pre><code>${a}</code></pre>
`;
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
	list({ ordered: e, start: t, items: n }) {
		let r = "";
		for (let e = 0; e < n.length; e++) r += this.listitem(n[e]);
		let i = e ? "ol" : "ul";
		return `<${i}${e && t !== 1 ? ` start="${t}"` : ""}>
${r}</${i}>
`;
	}
	listitem({ tokens: e }) {
		return `<li>${this.parser.parse(e)}</li>
`;
	}
	checkbox({ checked: e }) {
		return `<input ${e ? "checked=\"\" " : ""}disabled="" type="checkbox"> `;
	}
	paragraph({ tokens: e }) {
		return `<p>${this.parser.parseInline(e)}</p>
`;
	}
	table({ header: e, rows: t }) {
		let n = "";
		for (let t = 0; t < e.length; t++) n += this.tablecell(e[t]);
		let r = this.tablerow({ text: n }), i = "";
		for (let e = 0; e < t.length; e++) {
			let r = t[e];
			n = "";
			for (let e = 0; e < r.length; e++) n += this.tablecell(r[e]);
			i += this.tablerow({ text: n });
		}
		return i &&= `<tbody>${i}</tbody>`, `<table>
<thead>
${r}</thead>
${i}</table>
`;
	}
	tablerow({ text: e }) {
		return `<tr>
${e}</tr>
`;
	}
	tablecell({ tokens: e, header: t, align: n }) {
		let r = this.parser.parseInline(e), i = t ? "th" : "td";
		return `${n ? `<${i} align="${n}">` : `<${i}>`}${r}</${i}>
`;
	}
	strong({ tokens: e }) {
		return `<strong>${this.parser.parseInline(e)}</strong>`;
	}
	em({ tokens: e }) {
		return `<em>${this.parser.parseInline(e)}</em>`;
	}
	codespan({ text: e }) {
		return `<code>${B(e, !0)}</code>`;
	}
	br(e) {
		return "<br>";
	}
	del({ tokens: e }) {
		return `<del>${this.parser.parseInline(e)}</del>`;
	}
	link({ href: e, title: t, text: n, tokens: r, autolink: i }) {
		let a = i ? B(n, !0) : this.parser.parseInline(r), o = eo(e, !this.options.gfm && !this.options.pedantic);
		return o === null ? a : `<a href="${B(o, i)}"${t ? ` title="${B(t)}"` : ""}>${a}</a>`;
	}
	image({ href: e, title: t, text: n, tokens: r }) {
		if (r) {
			let { textRenderer: e } = this.parser, t = !this.options.pedantic && e.text === hp, i = this.parser.options.extensions?.renderers;
			if (t && i && Object.hasOwn(i, "text") && i.text) {
				let t = Object.create(e);
				t.text = (t) => t.type === "text" && t.text.includes("&") ? B(t.text) : e.text(t), n = this.parser.parseInline(gp(r, !1), t);
			} else n = this.parser.parseInline(gp(r, t), e);
		}
		let i = eo(e, !this.options.gfm && !this.options.pedantic);
		if (i === null) return B(n);
		let a = t ? ` title="${B(t)}"` : "";
		return `<img src="${B(i)}" alt="${B(n)}"${a}>`;
	}
	text(e) {
		return "tokens" in e && e.tokens ? this.parser.parseInline(e.tokens) : "escaped" in e && e.escaped ? e.text : B(e.text);
	}
}, em = new WeakSet(), tm = new Set([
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
]), nm = new Set([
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
]);
function rm(e, t, n) {
	let r = (n || _).renderer, i = r?.parser, a = r?.options, o = new Y(n);
	if (!r) return t ? o.parseInline(e) : o.parse(e);
	em.add(o);
	try {
		return t ? o.parseInline(e) : o.parse(e);
	} finally {
		em.delete(o), i && a && em.has(i) && (r.parser = i, r.options = a);
	}
}
function im(e, t) {
	let n = "Token with \"" + e + "\" type was not found.";
	if (t) return console.error(n), "";
	throw Error(n);
}
var Y = class {
	constructor(e) {
		b(this, "options", void 0), b(this, "renderer", void 0), b(this, "textRenderer", void 0), this.options = y(e), this.options.renderer = this.options.renderer || new _p(), this.renderer = this.options.renderer, this.renderer.options = this.options, this.renderer.parser = this, this.textRenderer = new mp(), this.textRenderer.parser = this;
	}
	static parse(e, t) {
		return rm(e, !1, t);
	}
	static parseInline(e, t) {
		return rm(e, !0, t);
	}
	parse(e) {
		this.renderer.parser !== this && (this.renderer.options = this.options), this.renderer.parser = this;
		let t = this.options.extensions?.renderers, n = "";
		for (let r = 0; r < e.length; r++) {
			let i = e[r];
			if (t && Object.hasOwn(t, i.type) && t[i.type]) {
				let e = t[i.type].call({ parser: this }, i);
				if (e !== !1 || !tm.has(i.type)) {
					n += e === !1 ? "" : e ?? "";
					continue;
				}
			}
			switch (i.type) {
				case "space":
					n += this.renderer.space(i);
					break;
				case "hr":
					n += this.renderer.hr(i);
					break;
				case "heading":
					n += this.renderer.heading(i);
					break;
				case "code":
					n += this.renderer.code(i);
					break;
				case "table":
					n += this.renderer.table(i);
					break;
				case "blockquote":
					n += this.renderer.blockquote(i);
					break;
				case "list":
					n += this.renderer.list(i);
					break;
				case "checkbox":
					n += this.renderer.checkbox(i);
					break;
				case "html":
					n += this.renderer.html(i);
					break;
				case "def":
					n += this.renderer.def(i);
					break;
				case "paragraph":
					n += this.renderer.paragraph(i);
					break;
				case "text":
					n += this.renderer.text(i);
					break;
				default: return im(i.type, this.options.silent);
			}
		}
		return n;
	}
	parseInline(e, t = this.renderer) {
		t === this.renderer && t.parser !== this && (t.options = this.options), t.parser = this;
		let n = this.options.extensions?.renderers, r = "";
		for (let i = 0; i < e.length; i++) {
			let a = e[i];
			if (n && Object.hasOwn(n, a.type) && n[a.type]) {
				let e = n[a.type].call({ parser: this }, a);
				if (e !== !1 || !nm.has(a.type)) {
					r += e === !1 ? "" : e ?? "";
					continue;
				}
			}
			switch (a.type) {
				case "escape":
					r += t.text(a);
					break;
				case "html":
					r += t.html(a);
					break;
				case "link":
					r += t.link(a);
					break;
				case "image":
					r += t.image(a);
					break;
				case "checkbox":
					r += t.checkbox(a);
					break;
				case "strong":
					r += t.strong(a);
					break;
				case "em":
					r += t.em(a);
					break;
				case "codespan":
					r += t.codespan(a);
					break;
				case "br":
					r += t.br(a);
					break;
				case "del":
					r += t.del(a);
					break;
				case "text":
					r += t.text(a);
					break;
				default: return im(a.type, this.options.silent);
			}
		}
		return r;
	}
}, X = (e = class {
	constructor(e) {
		b(this, "options", void 0), b(this, "block", void 0), this.options = e || _;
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
		return e ? J.lex : J.lexInline;
	}
	provideParser(e = this.block) {
		return e ? Y.parse : Y.parseInline;
	}
}, b(e, "passThroughHooks", new Set([
	"preprocess",
	"postprocess",
	"processAllTokens",
	"emStrongMask"
])), b(e, "passThroughHooksRespectAsync", new Set([
	"preprocess",
	"postprocess",
	"processAllTokens"
])), e), am = new Set(["options", "parser"]), om = new Set([
	"options",
	"rules",
	"lexer"
]), sm = new Set(["options", "block"]);
function cm(e, t) {
	if (Array.isArray(t)) for (let n = 0; n < t.length; n++) e.push(t[n]);
	else e.push(t);
}
function lm(e) {
	return !e || typeof e != "object" ? Object.create(null) : Object.getPrototypeOf(e) === null ? e : Object.defineProperties(Object.create(null), Object.getOwnPropertyDescriptors(e));
}
function um(e) {
	return (t, n) => {
		let r = { ...n }, i = {
			...this.defaults,
			...r
		};
		i.async ??= this.defaults.async;
		let c = a(h, this, dm).call(this, !!i.silent, !!i.async);
		if (this.defaults.async === !0 && r.async === !1) return c(Error("marked(): The async option was set to true by an extension. Remove async: false from the parse options object to return a Promise."));
		if (typeof t > "u" || t === null) return c(Error("marked(): input parameter is undefined or null"));
		if (typeof t != "string") return c(Error("marked(): input parameter is of type " + Object.prototype.toString.call(t) + ", string expected"));
		if (i.hooks && ((i.async || s(m, this) || i.hooks !== this.defaults.hooks) && Object.getPrototypeOf(i.hooks) === X.prototype && (i.hooks = Object.assign(Object.create(X.prototype), i.hooks)), i.hooks.options = i, i.hooks.block = e), i.async) return (async () => {
			let n = i.hooks ? await i.hooks.preprocess(t) : t, r = await (i.hooks ? await i.hooks.provideLexer(e) : e ? J.lex : J.lexInline)(n, i), a = i.hooks ? await i.hooks.processAllTokens(r) : r;
			i.walkTokens && await Promise.all(this.walkTokensWithExtensions(a, i.walkTokens, i.extensions));
			let o = await (i.hooks ? await i.hooks.provideParser(e) : e ? Y.parse : Y.parseInline)(a, i);
			return i.hooks ? await i.hooks.postprocess(o) : o;
		})().catch(c);
		let l = i.hooks;
		try {
			var u;
			l && (o(m, this, (u = s(m, this), ++u)), t = l.preprocess(t));
			let n = (i.hooks ? i.hooks.provideLexer(e) : e ? J.lex : J.lexInline)(t, i);
			i.hooks && (n = i.hooks.processAllTokens(n)), i.walkTokens && this.walkTokensWithExtensions(n, i.walkTokens, i.extensions);
			let r = (i.hooks ? i.hooks.provideParser(e) : e ? Y.parse : Y.parseInline)(n, i);
			return i.hooks && (r = i.hooks.postprocess(r)), r;
		} catch (e) {
			return c(e);
		} finally {
			var d;
			l && o(m, this, (d = s(m, this), --d));
		}
	};
}
function dm(e, t) {
	return (n) => {
		let r = n instanceof Error ? n : Error(String(n)), i = "\nPlease report this to https://github.com/markedjs/marked.", a = String(r.message), o = a.endsWith(i) ? a : a + i;
		if (e) {
			let e = "<p>An error occurred:</p><pre>" + B(o, !0) + "</pre>";
			return t ? Promise.resolve(e) : e;
		}
		try {
			r.message = o;
		} catch {}
		if (t) return Promise.reject(r);
		throw r;
	};
}
var fm = new (m = new WeakMap(), h = new WeakSet(), class {
	constructor(...e) {
		T(this, h), i(this, m, 0), b(this, "defaults", g()), b(this, "options", this.setOptions), b(this, "parse", a(h, this, um).call(this, !0)), b(this, "parseInline", a(h, this, um).call(this, !1)), b(this, "Parser", Y), b(this, "Renderer", _p), b(this, "TextRenderer", mp), b(this, "Lexer", J), b(this, "Tokenizer", G), b(this, "Hooks", X), this.use(...e);
	}
	walkTokens(e, t) {
		return this.walkTokensWithExtensions(e, t, this.defaults.extensions);
	}
	walkTokensWithExtensions(e, t, n, r = []) {
		for (let i of e) switch (cm(r, t.call(this, i)), i.type) {
			case "table": {
				let e = i;
				for (let i of e.header) this.walkTokensWithExtensions(i.tokens, t, n, r);
				for (let i of e.rows) for (let e of i) this.walkTokensWithExtensions(e.tokens, t, n, r);
				break;
			}
			case "list": {
				let e = i;
				this.walkTokensWithExtensions(e.items, t, n, r);
				break;
			}
			default: {
				let e = i, a = n?.childTokens && Object.hasOwn(n.childTokens, e.type) ? n.childTokens[e.type] : void 0;
				a ? a.forEach((i) => {
					if (e[i]) {
						let a = e[i].flat(1 / 0);
						this.walkTokensWithExtensions(a, t, n, r);
					}
				}) : e.tokens && this.walkTokensWithExtensions(e.tokens, t, n, r);
			}
		}
		return r;
	}
	use(...e) {
		return e.forEach((e) => {
			let t = { ...e };
			if (t.async = this.defaults.async || t.async || !1, t.breaks === void 0 && delete t.breaks, t.gfm === void 0 && delete t.gfm, t.pedantic === void 0 && delete t.pedantic, t.silent === void 0 && delete t.silent, e.extensions) {
				let n = this.defaults.extensions ? { ...this.defaults.extensions } : {
					renderers: Object.create(null),
					childTokens: Object.create(null)
				};
				this.defaults.extensions && (n.renderers = lm(n.renderers), n.childTokens = lm(n.childTokens)), e.extensions.forEach((e) => {
					if (!e.name) throw Error("extension name required");
					if ("renderer" in e && e.renderer) {
						let t = e.renderer, r = Object.hasOwn(n.renderers, e.name) ? n.renderers[e.name] : void 0;
						r ? n.renderers[e.name] = function(...e) {
							let n = t.apply(this, e);
							return n === !1 && (n = r.apply(this, e)), n;
						} : n.renderers[e.name] = t;
					}
					if ("tokenizer" in e && e.tokenizer) {
						if (!e.level || e.level !== "block" && e.level !== "inline") throw Error("extension level must be 'block' or 'inline'");
						let t = n[e.level];
						t ? t.unshift(e.tokenizer) : n[e.level] = [e.tokenizer], e.start && (e.level === "block" ? n.startBlock ? n.startBlock.push(e.start) : n.startBlock = [e.start] : e.level === "inline" && (n.startInline ? n.startInline.push(e.start) : n.startInline = [e.start]));
					}
					"childTokens" in e && e.childTokens && (n.childTokens[e.name] = e.childTokens);
				}), t.extensions = n;
			} else "extensions" in t && delete t.extensions;
			if (e.renderer) {
				let n = this.defaults.renderer || new _p(this.defaults);
				for (let t in e.renderer) {
					if (!(t in n) || t in Object.prototype) throw Error(`renderer '${t}' does not exist`);
					if (am.has(t)) continue;
					let r = t, i = e.renderer[r];
					if (i === void 0) continue;
					let a = n[r];
					n[r] = (...e) => {
						let t = i.apply(n, e);
						return t === !1 && (t = a.apply(n, e)), t === !1 ? "" : t ?? "";
					};
				}
				t.renderer = n;
			} else "renderer" in t && delete t.renderer;
			if (e.tokenizer) {
				let n = this.defaults.tokenizer || new G(this.defaults);
				for (let t in e.tokenizer) {
					if (!(t in n) || t in Object.prototype) throw Error(`tokenizer '${t}' does not exist`);
					if (om.has(t)) continue;
					let r = t, i = e.tokenizer[r];
					if (i === void 0) continue;
					let a = n[r];
					n[r] = (...e) => {
						let t = i.apply(n, e);
						return t === !1 && (t = a.apply(n, e)), t;
					};
				}
				t.tokenizer = n;
			} else "tokenizer" in t && delete t.tokenizer;
			if (e.hooks) {
				let n = this.defaults.hooks || new X();
				for (let t in e.hooks) {
					if (!(t in n) || t in Object.prototype) throw Error(`hook '${t}' does not exist`);
					if (sm.has(t)) continue;
					let r = t, i = e.hooks[r];
					if (i === void 0) continue;
					let a = n[r];
					if (X.passThroughHooks.has(t)) {
						let e = X.passThroughHooksRespectAsync.has(t);
						n[r] = function(t) {
							let r = this && typeof this == "object" && this.options ? this : n;
							if (e && r.options.async) return (async () => {
								let e = await i.call(r, t);
								return a.call(r, e);
							})();
							let o = i.call(r, t);
							return a.call(r, o);
						};
					} else n[r] = function(...e) {
						let t = this && typeof this == "object" && this.options ? this : n;
						if (t.options.async) return (async () => {
							let n = await i.apply(t, e);
							return n === !1 && (n = await a.apply(t, e)), n;
						})();
						let r = i.apply(t, e);
						return r === !1 && (r = a.apply(t, e)), r;
					};
				}
				t.hooks = n;
			} else "hooks" in t && delete t.hooks;
			if (e.walkTokens) {
				let n = this.defaults.walkTokens, r = e.walkTokens;
				t.walkTokens = function(e) {
					let t = [];
					return cm(t, r.call(this, e)), n && cm(t, n.call(this, e)), t;
				};
			} else "walkTokens" in t && delete t.walkTokens;
			this.defaults = {
				...this.defaults,
				...t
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
		return J.lex(e, t ?? this.defaults);
	}
	parser(e, t) {
		return Y.parse(e, t ?? this.defaults);
	}
})();
function Z(e, t) {
	return fm.parse(e, t);
}
Z.options = Z.setOptions = function(e) {
	return fm.setOptions(e), Z.defaults = fm.defaults, v(Z.defaults), Z;
}, Z.getDefaults = g, Z.defaults = _, Z.use = function(...e) {
	return fm.use(...e), Z.defaults = fm.defaults, v(Z.defaults), Z;
}, Z.walkTokens = function(e, t) {
	return fm.walkTokens(e, t);
}, Z.parseInline = function(e, t) {
	return fm.parseInline(e, t);
}, Z.Parser = Y, Z.parser = Y.parse, Z.Renderer = _p, Z.TextRenderer = mp, Z.Lexer = J, Z.lexer = J.lex, Z.Tokenizer = G, Z.Hooks = X, Z.parse = Z, Z.options, Z.setOptions, Z.walkTokens, Z.parseInline, Y.parse, J.lex;
var pm = "ꚠ", mm = "ꚡ", hm = /\*+(?:(?:[\p{Zs}\p{Pd}\t./_+@,()]{1,2}|%20)\*+)*/gu, gm = 4, _m = /^(?:[.,;:!?)\]"'”»]*(?:\s|$)|[。、，）])/, eh = /(?:^|\s)["'“«([+]?$/, th = /^\*{6}(?: \*{4}){2,} \*{3,6}$/, nh = (e) => e.replaceAll("*", "ꙮ");
function rh(e, t, n) {
	if (e === "*" && !t.trim()) return e;
	if (th.test(e)) return `**${nh(e.slice(2, -2))}**`;
	let r = e.includes("*".repeat(gm)), i = (t.replace(/^\s*\* /, "").match(/\*+/g)?.length ?? 0) % 2 == 1, a = !eh.test(t.slice(-2)) && (!r || i), o = !_m.test(n) && !(r && /^\p{Nd}/u.test(n)), s = a && /^\*{1,3}(?!\*)/.exec(e)?.[0] || "", c = o && /(?:^|[^*])(\*{1,3})$/.exec(e.slice(s.length))?.[1] || "", l = e.slice(s.length, e.length - c.length);
	if (!r && (s || c) && (l.match(/\*+/g)?.length ?? 0) < 2) return e;
	let u = !i && !s && /^[ .-]?\p{Nd}[\p{Nd} ]{2,3}\p{Nd}(\*{1,3})(?![*\p{L}\p{N}])/u.exec(n)?.[1] || "", d = l.startsWith(u + "*".repeat(gm)) ? u : "";
	return s + d + nh(l.slice(d.length)) + c;
}
function ih(e) {
	let t = "";
	for (let { 0: n, index: r } of e.matchAll(hm)) t += e.slice(t.length, r), t += t.endsWith("\\") ? n : rh(n, t, e.slice(r + n.length));
	return t + e.slice(t.length);
}
function ah(e) {
	return oh(e) === e ? e.replace(/\b[A-Za-z]:\\[^\s\u2060]*|¯\\_/g, (e) => e.replaceAll("\\", pm)).replace(/__[a-z]+__(?=\.[a-z]|\()/g, (e) => e.replaceAll("_", mm)).split("\n").map(ih).join("\n") : null;
}
var oh = (e) => e.replaceAll("ꙮ", "*").replaceAll(pm, "\\").replaceAll(mm, "_"), 
// src/conversation/text/markdown.ts
sh = 1e3, ch = 16, lh = RegExp("^(?:https?://|www\\.)[!#-;=?-_a-~ꙮ]+", "i"), uh = /^\s*# +\d+(?:\s|$)/, dh = "*_`[]()#+-.!", Q = () => void 0, fh = class extends G {
	constructor(...e) {
		super(...e), this.code = Q, this.blockquote = Q, this.html = Q, this.def = Q, this.table = Q, this.lheading = Q, this.tag = Q, this.reflink = Q, this.del = Q;
	}
	hr(e) {
		return /^ {0,3}---/.test(e) ? super.hr(e) : void 0;
	}
	url(e) {
		let t = lh.exec(e)?.[0];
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
}, ph = (e) => new J({
	gfm: !0,
	tokenizer: new fh()
}).lex(e);
function $(e, t) {
	if (t > ch) throw RangeError("Markdown is nested too deeply");
	let n = [];
	for (let r of e.flatMap((e) => hh(e, t + 1))) {
		let e = n.at(-1);
		typeof r == "string" && typeof e == "string" ? n[n.length - 1] = e + r : n.push(r);
	}
	return n;
}
var mh = ({ title: e }) => e ? [` (${e})`] : [];
function hh(e, t) {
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
		case "heading": return uh.test(e.raw) ? [{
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
		case "list": return [_h(e, t)];
		case "link": return e.href && e.text ? [{
			tag: "a",
			href: e.href,
			children: $(e.tokens, t)
		}, ...mh(e)] : [e.raw];
		case "image": return [{
			tag: "a",
			href: e.href,
			children: [e.text || e.href]
		}, ...mh(e)];
		case "text": return e.tokens ? $(e.tokens, t) : [e.raw];
		case "escape": return [dh.includes(e.text) ? e.text : e.raw];
		case "br": return ["\n"];
		default: return [e.raw];
	}
}
var gh = new RegExp(String.raw`^\s*(?:[-+] +[\p{Nd}\p{Sc}]|\+ +[(${"ꙮ"}])`, "u");
function _h({ ordered: e, items: t, raw: n }, r) {
	if (t.length === 1 && !t[0]?.text || t.every((e) => gh.test(e.raw) && (t.length === 1 || e.raw.trimStart().startsWith("+")))) return {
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
var eg = (e) => typeof e == "string" || e.tag === "p" && e.children.every((e) => typeof e == "string");
function tg(e) {
	return typeof e == "string" ? oh(e) : {
		...e,
		children: e.children.map(tg),
		...e.href ? { href: oh(e.href) } : {}
	};
}
function ng(e) {
	if ((e.match(/[*_`[]|(?:[-+]|\d[.)])\s/g)?.length ?? 0) > sh) return null;
	let t = ah(e);
	if (t === null || /^[\s-]*$/.test(e)) return null;
	try {
		let e = $(ph(t), 0);
		return e.every(eg) && !/\\[*_`[\]]/.test(t) ? null : e.map(tg);
	} catch {
		return null;
	}
}
function rg(e, t, n, r) {
	let [i, a, o] = [
		"",
		0,
		0
	], s = (t) => {
		let c = function(e, t, n) {
			let r = (e, n) => t === "whatsapp" ? e + n + e : n, i = (e, r = n) => rg(e.text, e.tokens, t, r);
			switch (e.type) {
				case "heading":
				case "strong": return !e.text || uh.test(e.raw) ? null : r(n ? "" : "*", i(e, !0));
				case "em": return r("_", i(e));
				case "codespan": return t === "whatsapp" ? null : e.text;
				case "code": return e.lang?.includes(" ") ? null : r("```", e.text);
				case "link":
				case "image": {
					if (!/^!?\[/.test(e.raw) || !e.href || e.type === "link" && !e.text) return null;
					let t = e.href.replace(/^mailto:/, "");
					return (e.text && e.text !== t ? `${i(e)} (${t})` : t) + mh(e).join("");
				}
				case "escape": return dh.includes(e.text) ? e.text : null;
				default: return null;
			}
		}(t, n, r), l = t.type === "list" ? t.items : "tokens" in t ? t.tokens : void 0;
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
function ig(e, t) {
	let n = ng(e) && ah(e);
	return n ? oh(rg(n, ph(n), t, !1)) : e;
}
export { ng as parse, ig as toMarkup };
