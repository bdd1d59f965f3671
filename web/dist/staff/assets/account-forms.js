import { An as e, Cn as t, F as n, I as r, L as i, Ln as a, M as o, N as s, On as c, P as l, Q as u, Sn as d, Sr as f, Tn as p, Vn as m, Z as h, Zt as g, _n as _, _r as v, b as ee, gn as y, ht as te, ir as ne, rr as re, sr as b, vn as ie, vr as ae, xr as oe, yn as se } from "./shared.js";
// \0@oxc-project+runtime@0.163.0/helpers/esm/typeof.js
function x(e) {
	"@babel/helpers - typeof";
	return x = typeof Symbol == "function" && typeof Symbol.iterator == "symbol" ? function(e) {
		return typeof e;
	} : function(e) {
		return e && typeof Symbol == "function" && e.constructor === Symbol && e !== Symbol.prototype ? "symbol" : typeof e;
	}, x(e);
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/toPrimitive.js
function ce(e, t) {
	if (x(e) != "object" || !e) return e;
	var n;
	if (typeof Symbol < "u" && (n = e[Symbol.toPrimitive]) !== void 0) {
		var r = n.call(e, t || "default");
		if (x(r) != "object") return r;
		throw TypeError("@@toPrimitive must return a primitive value.");
	}
	return (t === "string" ? String : Number)(e);
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/defineProperty.js
function S(e, t, n) {
	return (t = function(e) {
		var t = ce(e, "string");
		return x(t) == "symbol" ? t : t + "";
	}(t)) in e ? Object.defineProperty(e, t, {
		value: n,
		enumerable: !0,
		configurable: !0,
		writable: !0
	}) : e[t] = n, e;
}
// node_modules/uqr/dist/index.mjs
var C = ((e) => (e[e.Border = -1] = "Border", e[e.Data = 0] = "Data", e[e.Function = 1] = "Function", e[e.Position = 2] = "Position", e[e.Timing = 3] = "Timing", e[e.Alignment = 4] = "Alignment", e))(C || {}), le = [0, 1], w = [1, 0], T = [2, 3], E = [3, 2], ue = {
	L: le,
	M: w,
	Q: T,
	H: E
}, de = /^\d*$/, et = /^[A-Z0-9 $%*+./:-]*$/, D = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:", O = 1, k = 40, A = 3, tt = 3, j = 40, nt = 10, M = [
	[
		-1,
		7,
		10,
		15,
		20,
		26,
		18,
		20,
		24,
		30,
		18,
		20,
		24,
		26,
		30,
		22,
		24,
		28,
		30,
		28,
		28,
		28,
		28,
		30,
		30,
		26,
		28,
		30,
		30,
		30,
		30,
		30,
		30,
		30,
		30,
		30,
		30,
		30,
		30,
		30,
		30
	],
	[
		-1,
		10,
		16,
		26,
		18,
		24,
		16,
		18,
		22,
		22,
		26,
		30,
		22,
		22,
		24,
		24,
		28,
		28,
		26,
		26,
		26,
		26,
		28,
		28,
		28,
		28,
		28,
		28,
		28,
		28,
		28,
		28,
		28,
		28,
		28,
		28,
		28,
		28,
		28,
		28,
		28
	],
	[
		-1,
		13,
		22,
		18,
		26,
		18,
		24,
		18,
		22,
		20,
		24,
		28,
		26,
		24,
		20,
		30,
		24,
		28,
		28,
		26,
		30,
		28,
		30,
		30,
		30,
		30,
		28,
		30,
		30,
		30,
		30,
		30,
		30,
		30,
		30,
		30,
		30,
		30,
		30,
		30,
		30
	],
	[
		-1,
		17,
		28,
		22,
		16,
		22,
		28,
		26,
		26,
		24,
		28,
		24,
		28,
		22,
		24,
		24,
		30,
		28,
		28,
		26,
		28,
		30,
		24,
		30,
		30,
		30,
		30,
		30,
		30,
		30,
		30,
		30,
		30,
		30,
		30,
		30,
		30,
		30,
		30,
		30,
		30
	]
], N = [
	[
		-1,
		1,
		1,
		1,
		1,
		1,
		2,
		2,
		2,
		2,
		4,
		4,
		4,
		4,
		4,
		6,
		6,
		6,
		6,
		7,
		8,
		8,
		9,
		9,
		10,
		12,
		12,
		12,
		13,
		14,
		15,
		16,
		17,
		18,
		19,
		19,
		20,
		21,
		22,
		24,
		25
	],
	[
		-1,
		1,
		1,
		1,
		2,
		2,
		4,
		4,
		4,
		5,
		5,
		5,
		8,
		9,
		9,
		10,
		10,
		11,
		13,
		14,
		16,
		17,
		17,
		18,
		20,
		21,
		23,
		25,
		26,
		28,
		29,
		31,
		33,
		35,
		37,
		38,
		40,
		43,
		45,
		47,
		49
	],
	[
		-1,
		1,
		1,
		2,
		2,
		4,
		4,
		6,
		6,
		8,
		8,
		8,
		10,
		12,
		16,
		12,
		17,
		16,
		18,
		21,
		20,
		23,
		23,
		25,
		27,
		29,
		34,
		34,
		35,
		38,
		40,
		43,
		45,
		48,
		51,
		53,
		56,
		59,
		62,
		65,
		68
	],
	[
		-1,
		1,
		1,
		2,
		4,
		4,
		4,
		5,
		6,
		8,
		8,
		11,
		11,
		16,
		16,
		18,
		16,
		19,
		21,
		25,
		25,
		25,
		34,
		30,
		32,
		35,
		37,
		40,
		42,
		45,
		48,
		51,
		54,
		57,
		60,
		63,
		66,
		70,
		74,
		77,
		81
	]
], rt = class {
	constructor(e, t, n, r) {
		if (S(this, "size", void 0), S(this, "mask", void 0), S(this, "modules", []), S(this, "types", []), this.version = e, this.ecc = t, e < O || e > k) throw RangeError("Version value out of range");
		if (r < -1 || r > 7) throw RangeError("Mask value out of range");
		this.size = e * 4 + 17;
		let i = Array.from({ length: this.size }).fill(!1);
		for (let e = 0; e < this.size; e++) this.modules.push(i.slice()), this.types.push(i.map(() => 0));
		this.drawFunctionPatterns();
		let a = this.addEccAndInterleave(n);
		if (this.drawCodewords(a), r === -1) {
			let e = 1e9;
			for (let t = 0; t < 8; t++) {
				this.applyMask(t), this.drawFormatBits(t);
				let n = this.getPenaltyScore();
				n < e && (r = t, e = n), this.applyMask(t);
			}
		}
		this.mask = r, this.applyMask(r), this.drawFormatBits(r);
	}
	getModule(e, t) {
		return e >= 0 && e < this.size && t >= 0 && t < this.size && this.modules[t][e];
	}
	drawFunctionPatterns() {
		for (let e = 0; e < this.size; e++) this.setFunctionModule(6, e, e % 2 == 0, C.Timing), this.setFunctionModule(e, 6, e % 2 == 0, C.Timing);
		this.drawFinderPattern(3, 3), this.drawFinderPattern(this.size - 4, 3), this.drawFinderPattern(3, this.size - 4);
		let e = this.getAlignmentPatternPositions(), t = e.length;
		for (let n = 0; n < t; n++) for (let r = 0; r < t; r++) n === 0 && r === 0 || n === 0 && r === t - 1 || n === t - 1 && r === 0 || this.drawAlignmentPattern(e[n], e[r]);
		this.drawFormatBits(0), this.drawVersion();
	}
	drawFormatBits(e) {
		let t = this.ecc[1] << 3 | e, n = t;
		for (let e = 0; e < 10; e++) n = n << 1 ^ (n >>> 9) * 1335;
		let r = (t << 10 | n) ^ 21522;
		for (let e = 0; e <= 5; e++) this.setFunctionModule(8, e, F(r, e));
		this.setFunctionModule(8, 7, F(r, 6)), this.setFunctionModule(8, 8, F(r, 7)), this.setFunctionModule(7, 8, F(r, 8));
		for (let e = 9; e < 15; e++) this.setFunctionModule(14 - e, 8, F(r, e));
		for (let e = 0; e < 8; e++) this.setFunctionModule(this.size - 1 - e, 8, F(r, e));
		for (let e = 8; e < 15; e++) this.setFunctionModule(8, this.size - 15 + e, F(r, e));
		this.setFunctionModule(8, this.size - 8, !0);
	}
	drawVersion() {
		if (this.version < 7) return;
		let e = this.version;
		for (let t = 0; t < 12; t++) e = e << 1 ^ (e >>> 11) * 7973;
		let t = this.version << 12 | e;
		for (let e = 0; e < 18; e++) {
			let n = F(t, e), r = this.size - 11 + e % 3, i = Math.floor(e / 3);
			this.setFunctionModule(r, i, n), this.setFunctionModule(i, r, n);
		}
	}
	drawFinderPattern(e, t) {
		for (let n = -4; n <= 4; n++) for (let r = -4; r <= 4; r++) {
			let i = Math.max(Math.abs(r), Math.abs(n)), a = e + r, o = t + n;
			a >= 0 && a < this.size && o >= 0 && o < this.size && this.setFunctionModule(a, o, i !== 2 && i !== 4, C.Position);
		}
	}
	drawAlignmentPattern(e, t) {
		for (let n = -2; n <= 2; n++) for (let r = -2; r <= 2; r++) this.setFunctionModule(e + r, t + n, Math.max(Math.abs(r), Math.abs(n)) !== 1, C.Alignment);
	}
	setFunctionModule(e, t, n, r = C.Function) {
		this.modules[t][e] = n, this.types[t][e] = r;
	}
	addEccAndInterleave(e) {
		let t = this.version, n = this.ecc;
		if (e.length !== H(t, n)) throw RangeError("Invalid argument");
		let r = N[n[0]][t], i = M[n[0]][t], a = Math.floor(V(t) / 8), o = r - a % r, s = Math.floor(a / r), c = [], l = dt(i);
		for (let t = 0, n = 0; t < r; t++) {
			let r = e.slice(n, n + s - i + (t < o ? 0 : 1));
			n += r.length;
			let a = en(r, l);
			t < o && r.push(0), c.push(r.concat(a));
		}
		let u = [];
		for (let e = 0; e < c[0].length; e++) c.forEach((t, n) => {
			(e !== s - i || n >= o) && u.push(t[e]);
		});
		return u;
	}
	drawCodewords(e) {
		if (e.length !== Math.floor(V(this.version) / 8)) throw RangeError("Invalid argument");
		let t = 0;
		for (let n = this.size - 1; n >= 1; n -= 2) {
			n === 6 && (n = 5);
			for (let r = 0; r < this.size; r++) for (let i = 0; i < 2; i++) {
				let a = n - i, o = n + 1 & 2 ? r : this.size - 1 - r;
				!this.types[o][a] && t < e.length * 8 && (this.modules[o][a] = F(e[t >>> 3], 7 - (t & 7)), t++);
			}
		}
	}
	applyMask(e) {
		if (e < 0 || e > 7) throw RangeError("Mask value out of range");
		for (let t = 0; t < this.size; t++) for (let n = 0; n < this.size; n++) {
			let r;
			switch (e) {
				case 0:
					r = (n + t) % 2 == 0;
					break;
				case 1:
					r = t % 2 == 0;
					break;
				case 2:
					r = n % 3 == 0;
					break;
				case 3:
					r = (n + t) % 3 == 0;
					break;
				case 4:
					r = (Math.floor(n / 3) + Math.floor(t / 2)) % 2 == 0;
					break;
				case 5:
					r = n * t % 2 + n * t % 3 == 0;
					break;
				case 6:
					r = (n * t % 2 + n * t % 3) % 2 == 0;
					break;
				case 7:
					r = ((n + t) % 2 + n * t % 3) % 2 == 0;
					break;
				default: throw Error("Unreachable");
			}
			!this.types[t][n] && r && (this.modules[t][n] = !this.modules[t][n]);
		}
	}
	getPenaltyScore() {
		let e = 0;
		for (let t = 0; t < this.size; t++) {
			let n = !1, r = 0, i = [
				0,
				0,
				0,
				0,
				0,
				0,
				0
			];
			for (let a = 0; a < this.size; a++) this.modules[t][a] === n ? ++r === 5 ? e += A : r > 5 && e++ : (this.finderPenaltyAddHistory(r, i), n || (e += this.finderPenaltyCountPatterns(i) * j), n = this.modules[t][a], r = 1);
			e += this.finderPenaltyTerminateAndCount(n, r, i) * j;
		}
		for (let t = 0; t < this.size; t++) {
			let n = !1, r = 0, i = [
				0,
				0,
				0,
				0,
				0,
				0,
				0
			];
			for (let a = 0; a < this.size; a++) this.modules[a][t] === n ? ++r === 5 ? e += A : r > 5 && e++ : (this.finderPenaltyAddHistory(r, i), n || (e += this.finderPenaltyCountPatterns(i) * j), n = this.modules[a][t], r = 1);
			e += this.finderPenaltyTerminateAndCount(n, r, i) * j;
		}
		for (let t = 0; t < this.size - 1; t++) for (let n = 0; n < this.size - 1; n++) {
			let r = this.modules[t][n];
			r === this.modules[t][n + 1] && r === this.modules[t + 1][n] && r === this.modules[t + 1][n + 1] && (e += tt);
		}
		let t = 0;
		for (let e of this.modules) t = e.reduce((e, t) => e + +!!t, t);
		let n = this.size * this.size, r = Math.ceil(Math.abs(t * 20 - n * 10) / n) - 1;
		return e += r * nt;
	}
	getAlignmentPatternPositions() {
		if (this.version === 1) return [];
		{
			let e = Math.floor(this.version / 7) + 2, t = this.version === 32 ? 26 : Math.ceil((this.version * 4 + 4) / (e * 2 - 2)) * 2, n = [6];
			for (let r = this.size - 7; n.length < e; r -= t) n.splice(1, 0, r);
			return n;
		}
	}
	finderPenaltyCountPatterns(e) {
		let t = e[1], n = t > 0 && e[2] === t && e[3] === t * 3 && e[4] === t && e[5] === t;
		return (n && e[0] >= t * 4 && e[6] >= t ? 1 : 0) + (n && e[6] >= t * 4 && e[0] >= t ? 1 : 0);
	}
	finderPenaltyTerminateAndCount(e, t, n) {
		return e && (this.finderPenaltyAddHistory(t, n), t = 0), t += this.size, this.finderPenaltyAddHistory(t, n), this.finderPenaltyCountPatterns(n);
	}
	finderPenaltyAddHistory(e, t) {
		t[0] === 0 && (e += this.size), t.pop(), t.unshift(e);
	}
};
function P(e, t, n) {
	if (t < 0 || t > 31 || e >>> t) throw RangeError("Value out of range");
	for (let r = t - 1; r >= 0; r--) n.push(e >>> r & 1);
}
function F(e, t) {
	return !!(e >>> t & 1);
}
var I = class {
	constructor(e, t, n) {
		if (this.mode = e, this.numChars = t, this.bitData = n, t < 0) throw RangeError("Invalid argument");
		this.bitData = n.slice();
	}
	getData() {
		return this.bitData.slice();
	}
}, it = [
	1,
	10,
	12,
	14
], at = [
	2,
	9,
	11,
	13
], ot = [
	4,
	8,
	16,
	16
];
function L(e, t) {
	return e[Math.floor((t + 7) / 17) + 1];
}
function R(e) {
	let t = [];
	for (let n of e) P(n, 8, t);
	return new I(ot, e.length, t);
}
function st(e) {
	if (!z(e)) throw RangeError("String contains non-numeric characters");
	let t = [];
	for (let n = 0; n < e.length;) {
		let r = Math.min(e.length - n, 3);
		P(Number.parseInt(e.substring(n, n + r), 10), r * 3 + 1, t), n += r;
	}
	return new I(it, e.length, t);
}
function ct(e) {
	if (!B(e)) throw RangeError("String contains unencodable characters in alphanumeric mode");
	let t = [], n = 0;
	for (; n + 2 <= e.length; n += 2) {
		let r = D.indexOf(e.charAt(n)) * 45;
		r += D.indexOf(e.charAt(n + 1)), P(r, 11, t);
	}
	return n < e.length && P(D.indexOf(e.charAt(n)), 6, t), new I(at, e.length, t);
}
function z(e) {
	return de.test(e);
}
function B(e) {
	return et.test(e);
}
function lt(e, t) {
	let n = 0;
	for (let r of e) {
		let e = L(r.mode, t);
		if (r.numChars >= 1 << e) return 1e400;
		n += 4 + e + r.bitData.length;
	}
	return n;
}
function ut(e) {
	e = encodeURI(e);
	let t = [];
	for (let n = 0; n < e.length; n++) e.charAt(n) === "%" ? (t.push(Number.parseInt(e.substring(n + 1, n + 3), 16)), n += 2) : t.push(e.charCodeAt(n));
	return t;
}
function V(e) {
	if (e < O || e > k) throw RangeError("Version number out of range");
	let t = (16 * e + 128) * e + 64;
	if (e >= 2) {
		let n = Math.floor(e / 7) + 2;
		t -= (25 * n - 10) * n - 55, e >= 7 && (t -= 36);
	}
	return t;
}
function H(e, t) {
	return Math.floor(V(e) / 8) - M[t[0]][e] * N[t[0]][e];
}
function dt(e) {
	if (e < 1 || e > 255) throw RangeError("Degree out of range");
	let t = [];
	for (let n = 0; n < e - 1; n++) t.push(0);
	t.push(1);
	let n = 1;
	for (let r = 0; r < e; r++) {
		for (let e = 0; e < t.length; e++) t[e] = U(t[e], n), e + 1 < t.length && (t[e] ^= t[e + 1]);
		n = U(n, 2);
	}
	return t;
}
function en(e, t) {
	let n = t.map((e) => 0);
	for (let r of e) {
		let e = r ^ n.shift();
		n.push(0), t.forEach((t, r) => n[r] ^= U(t, e));
	}
	return n;
}
function U(e, t) {
	if (e >>> 8 || t >>> 8) throw RangeError("Byte out of range");
	let n = 0;
	for (let r = 7; r >= 0; r--) n = n << 1 ^ (n >>> 7) * 285, n ^= (t >>> r & 1) * e;
	return n;
}
function tn(e, t, n = 1, r = 40, i = -1, a = !0) {
	if (!(O <= n && n <= r && r <= k) || i < -1 || i > 7) throw RangeError("Invalid value");
	let o, s;
	for (o = n;; o++) {
		let n = H(o, t) * 8, i = lt(e, o);
		if (i <= n) {
			s = i;
			break;
		}
		if (o >= r) throw RangeError("Data too long");
	}
	for (let e of [
		w,
		T,
		E
	]) a && s <= H(o, e) * 8 && (t = e);
	let c = [];
	for (let t of e) {
		P(t.mode[0], 4, c), P(t.numChars, L(t.mode, o), c);
		for (let e of t.getData()) c.push(e);
	}
	let l = H(o, t) * 8;
	P(0, Math.min(4, l - c.length), c), P(0, (8 - c.length % 8) % 8, c);
	for (let e = 236; c.length < l; e ^= 253) P(e, 8, c);
	let u = Array.from({ length: Math.ceil(c.length / 8) }, () => 0);
	return c.forEach((e, t) => u[t >>> 3] |= e << 7 - (t & 7)), new rt(o, t, u, i);
}
function nn(e, t) {
	let { ecc: n = "L", boostEcc: r = !1, minVersion: i = 1, maxVersion: a = 40, maskPattern: o = -1, border: s = 1 } = t || {}, c = typeof e == "string" ? e === "" ? [] : z(e) ? [st(e)] : B(e) ? [ct(e)] : [R(ut(e))] : Array.isArray(e) ? [R(e)] : void 0;
	if (!c) throw Error(`uqr only supports encoding string and binary data, but got: ${typeof e}`);
	let l = tn(c, ue[n], i, a, o, r), u = rn({
		version: l.version,
		maskPattern: l.mask,
		size: l.size,
		data: l.modules,
		types: l.types
	}, s);
	return t?.invert && (u.data = u.data.map((e) => e.map((e) => !e))), t?.onEncoded?.(u), u;
}
function rn(e, t = 1) {
	if (!t) return e;
	let { size: n } = e, r = n + t * 2;
	e.size = r, e.data.forEach((e) => {
		for (let n = 0; n < t; n++) e.unshift(!1), e.push(!1);
	});
	for (let n = 0; n < t; n++) e.data.unshift(Array.from({ length: r }, (e) => !1)), e.data.push(Array.from({ length: r }, (e) => !1));
	let i = C.Border;
	e.types.forEach((e) => {
		for (let n = 0; n < t; n++) e.unshift(i), e.push(i);
	});
	for (let n = 0; n < t; n++) e.types.unshift(Array.from({ length: r }, (e) => i)), e.types.push(Array.from({ length: r }, (e) => i));
	return e;
}
// src/staff/account/i18n.ts
var an = {
	back: "Back to sign-in",
	continue: "Continue",
	wait: {
		one: "Too many attempts. Try again in a minute.",
		other: "Too many attempts. Try again in {count} minutes."
	},
	"forgot.title": "Reset your password",
	"forgot.explain": "We will email you a link to choose a new password.",
	"forgot.send": "Send link",
	"forgot.sentTitle": "Check your email",
	"forgot.sent": "If this account exists and has an email address, a link is on its way. It works for one hour. If nothing arrives, ask an admin.",
	"forgot.askAdmin": "Ask an admin to reset your password. This installation does not send reset emails.",
	"link.checking": "Checking your link…",
	"link.invalidTitle": "This link no longer works",
	"link.invalid": "The link has expired or was already used. Sign in with your password, or ask for a new link.",
	"link.welcome": "Welcome, {name}",
	"link.choose": "Choose a password for {name}.",
	"link.replaces": "This browser is signed in as {name}. All its tabs will switch to the other account.",
	"code.label": "Code",
	"code.enter": "Enter the code from your authenticator app, or a recovery code.",
	"code.lost": "Lost both? An admin can reset two-step verification for you.",
	"code.verify": "Verify",
	"code.wrong": "The code is incorrect or was already used. Try the next one.",
	"factor.title": "Two-step verification",
	"factor.off": "Two-step verification is off. With it, signing in also takes a code from an app on your phone.",
	"factor.on": {
		one: "Two-step verification is on. You have 1 recovery code left.",
		other: "Two-step verification is on. You have {count} recovery codes left."
	},
	"factor.provider": "You sign in with your company account. Set up two-step verification there.",
	"factor.required": "Your team requires two-step verification.",
	"factor.add": "Set up",
	"factor.replace": "Replace app",
	"factor.renew": "New recovery codes",
	"factor.renewExplain": "Your current recovery codes will stop working.",
	"factor.remove": "Turn off",
	"factor.removeExplain": "Your password alone will be enough to sign in.",
	"enroll.title": "Set up your authenticator app",
	"enroll.password": "Confirm your password first. When you finish, your other devices are signed out.",
	"enroll.scan": "Scan this with an authenticator app on your phone.",
	"enroll.qr": "QR code for your authenticator app",
	"enroll.manual": "Or type this key into the app:",
	"enroll.code": "6-digit code from the app",
	"enroll.current": "Code from your previous app, or a recovery code",
	"recovery.title": "Save your recovery codes",
	"recovery.explain": "If you lose your phone, each code replaces the app once. Keep them in a safe place; they are not shown again.",
	"recovery.download": "Download",
	"recovery.saved": "I have saved them"
}, on = {
	back: "Zurück zur Anmeldung",
	continue: "Weiter",
	wait: {
		one: "Zu viele Versuche. Bitte warten Sie eine Minute.",
		other: "Zu viele Versuche. Bitte warten Sie {count} Minuten."
	},
	"forgot.title": "Passwort zurücksetzen",
	"forgot.explain": "Wir senden Ihnen per E-Mail einen Link, mit dem Sie ein neues Passwort wählen.",
	"forgot.send": "Link senden",
	"forgot.sentTitle": "Prüfen Sie Ihr Postfach",
	"forgot.sent": "Wenn dieses Konto existiert und eine E-Mail-Adresse hat, ist ein Link unterwegs. Er gilt eine Stunde. Falls nichts ankommt, wenden Sie sich an einen Administrator.",
	"forgot.askAdmin": "Bitten Sie einen Administrator, Ihr Passwort zurückzusetzen. Diese Installation versendet dafür keine E-Mails.",
	"link.checking": "Ihr Link wird geprüft…",
	"link.invalidTitle": "Dieser Link gilt nicht mehr",
	"link.invalid": "Der Link ist abgelaufen oder wurde schon verwendet. Melden Sie sich mit Ihrem Passwort an oder fordern Sie einen neuen Link an.",
	"link.welcome": "Willkommen, {name}",
	"link.choose": "Wählen Sie ein Passwort für {name}.",
	"link.replaces": "Dieser Browser ist als {name} angemeldet. Alle seine Tabs wechseln zum anderen Konto.",
	"code.label": "Code",
	"code.enter": "Geben Sie den Code aus Ihrer Authenticator-App oder einen Wiederherstellungscode ein.",
	"code.lost": "Beides verloren? Ein Administrator kann die zweistufige Anmeldung zurücksetzen.",
	"code.verify": "Bestätigen",
	"code.wrong": "Der Code ist falsch oder wurde schon verwendet. Versuchen Sie den nächsten.",
	"factor.title": "Zweistufige Anmeldung",
	"factor.off": "Die zweistufige Anmeldung ist aus. Mit ihr brauchen Sie zum Anmelden auch einen Code aus einer App auf Ihrem Telefon.",
	"factor.on": {
		one: "Die zweistufige Anmeldung ist an. Sie haben noch 1 Wiederherstellungscode.",
		other: "Die zweistufige Anmeldung ist an. Sie haben noch {count} Wiederherstellungscodes."
	},
	"factor.provider": "Sie melden sich mit Ihrem Firmenkonto an. Richten Sie die zweistufige Anmeldung dort ein.",
	"factor.required": "Ihr Team verlangt die zweistufige Anmeldung.",
	"factor.add": "Einrichten",
	"factor.replace": "App ersetzen",
	"factor.renew": "Neue Wiederherstellungscodes",
	"factor.renewExplain": "Ihre bisherigen Wiederherstellungscodes werden ungültig.",
	"factor.remove": "Ausschalten",
	"factor.removeExplain": "Zum Anmelden genügt dann Ihr Passwort.",
	"enroll.title": "Authenticator-App einrichten",
	"enroll.password": "Bestätigen Sie zuerst Ihr Passwort. Nach der Einrichtung sind Ihre anderen Geräte abgemeldet.",
	"enroll.scan": "Scannen Sie dies mit einer Authenticator-App auf Ihrem Telefon.",
	"enroll.qr": "QR-Code für Ihre Authenticator-App",
	"enroll.manual": "Oder geben Sie diesen Schlüssel in die App ein:",
	"enroll.code": "6-stelliger Code aus der App",
	"enroll.current": "Code aus der bisherigen App oder Wiederherstellungscode",
	"recovery.title": "Wiederherstellungscodes sichern",
	"recovery.explain": "Wenn Sie Ihr Telefon verlieren, ersetzt jeder Code die App einmal. Bewahren Sie sie sicher auf; sie werden nicht noch einmal angezeigt.",
	"recovery.download": "Herunterladen",
	"recovery.saved": "Ich habe sie gesichert"
}, W = re(an, { de: async () => ({ default: on }) });
function G(e) {
	return e.code === "too_many_attempts" ? W("wait", { count: Math.ceil((e.retry_ms || 1) / 6e4) }) : e.code === "link_invalid" ? W("link.invalid") : e.code === "wrong_code" ? W("code.wrong") : n(e);
}
// src/staff/account/parts.tsx
var K = (e, t) => String(e.get(t) ?? "");
function q({ title: e, action: t, disabled: n, error: i, isFinal: a, onSubmit: o, onClose: s, children: c }) {
	let l = v(null);
	return ae(() => {
		l.current?.querySelector("input:not([hidden]), .button")?.focus({ preventScroll: !0 });
	}, [e, t]), g("form", {
		ref: l,
		id: "sign-in",
		onSubmit: (e) => {
			e.preventDefault(), n || o?.(new FormData(e.currentTarget));
		},
		children: [
			g("h1", { children: e }),
			c,
			g(r, { text: i }),
			t && g(h, {
				type: "submit",
				primary: !0,
				disabled: n,
				children: t
			}),
			!a && g(h, {
				bare: !!t,
				onClick: s,
				children: W("back")
			})
		]
	});
}
var J = ({ name: e = "code", label: t = W("code.label") }) => g(u, {
	label: t,
	name: e,
	autocomplete: "one-time-code",
	autocapitalize: "none",
	spellcheck: !1,
	maxLength: 64,
	required: !0
});
function Y({ Form: e, codes: t, onDone: n }) {
	let r = `data:text/plain;charset=utf-8,${encodeURIComponent(`${t.join("\r\n")}\r
`)}`;
	return g(e, {
		title: W("recovery.title"),
		action: W("recovery.saved"),
		isFinal: !0,
		onSubmit: n,
		onClose: n,
		children: [
			g("p", { children: W("recovery.explain") }),
			g("ul", {
				class: "recovery-codes",
				children: t.map((e) => g("li", { children: e }, e))
			}),
			g(h, {
				icon: te,
				onClick: () => Object.assign(document.createElement("a"), {
					href: r,
					download: "holdfast-recovery-codes.txt"
				}).click(),
				children: W("recovery.download")
			})
		]
	});
}
// src/staff/account/Enroll.tsx
var X = (e) => y("POST /v1/sign-in/second-factor/secret", { body: {
	...e,
	device: ie()
} });
function Z({ Form: e, credentials: n, secret: r, replaces: i, onDone: a, onClose: o }) {
	let { busy: c, error: l, run: p } = s(G), m = b(r), h = b(null);
	oe(() => {
		r || p(async () => m.value = await X(n));
	}, []);
	let _ = async (e) => {
		let r = {
			code: K(e, "code"),
			current_code: K(e, "current") || null
		}, i = {
			...n,
			...r,
			secret: m.peek()?.secret ?? "",
			device: ie()
		}, a = y("POST /v1/sign-in/second-factor/enable", { body: i });
		d.peek() && await t(a.then(({ signed_in: e }) => e)), h.value = await a;
	}, { value: v } = h;
	return v ? g(Y, {
		Form: e,
		codes: v.recovery_codes,
		onDone: () => a(v.signed_in)
	}) : g(e, {
		title: W("enroll.title"),
		action: m.value && W("code.verify"),
		disabled: c.value,
		error: l.value,
		onSubmit: (e) => void p(() => _(e)),
		onClose: o,
		children: [g("p", { children: [
			!d.value && W("factor.required"),
			" ",
			W("enroll.scan")
		] }), m.value && g(f, { children: [
			g(sn, { text: m.value.uri }),
			g("p", {
				class: "soft",
				children: [
					W("enroll.manual"),
					" ",
					g("code", {
						class: "setup-key",
						children: m.value.secret.replace(/.{4}(?!$)/g, "$& ")
					})
				]
			}),
			g(u, {
				label: W("enroll.code"),
				name: "code",
				inputMode: "numeric",
				autocomplete: "one-time-code",
				maxLength: 8,
				required: !0
			}),
			i && g(J, {
				name: "current",
				label: W("enroll.current")
			})
		] })]
	});
}
function sn({ text: e }) {
	let { data: t, size: n } = nn(e, { border: 4 }), r = t.flatMap((e, t) => e.map((e, n) => e ? `M${n} ${t}h1v1h-1z` : ""));
	return g("svg", {
		class: "qr-code",
		viewBox: `0 0 ${n} ${n}`,
		"shape-rendering": "crispEdges",
		role: "img",
		"aria-label": W("enroll.qr"),
		children: [g("rect", {
			width: n,
			height: n,
			fill: "#fff"
		}), g("path", {
			d: r.join(""),
			fill: "#000"
		})]
	});
}
// src/staff/account/Password.tsx
var Q = 8;
function cn(e) {
	return e.code === "wrong_password" ? m("password.wrong") : e.code === "no_password" ? m("password.none") : n(e);
}
function ln(e) {
	let t = K(e, "new");
	return [...t].length < Q ? m("password.short", { length: Q }) : t === e.get("again") ? "" : m("password.differs");
}
function un() {
	let { busy: e, error: n, run: r } = s(cn);
	return {
		busy: e,
		error: n,
		submit: async (e, i, a) => {
			let o = {
				current: i,
				new: K(e, "new")
			};
			return n.value = ln(e) || (o.new === i ? m("password.same") : ""), !n.value && r(() => t(y("POST /v1/agents/me/password", {
				token: a,
				body: o
			})));
		}
	};
}
var $ = ({ agent: e }) => g(f, { children: [
	g("input", {
		hidden: !0,
		readOnly: !0,
		name: "agent",
		autocomplete: "username",
		value: e
	}),
	g(u, {
		label: m("password.new"),
		hint: m("password.hint", { length: Q }),
		name: "new",
		type: "password",
		autocomplete: "new-password",
		required: !0
	}),
	g(u, {
		label: m("password.again"),
		name: "again",
		type: "password",
		autocomplete: "new-password",
		required: !0
	})
] });
function dn({ onClose: e }) {
	let { busy: t, error: n, submit: r } = un(), a = b(!1), o = async (e) => {
		await r(e, String(e.get("current") ?? ""), d.peek()?.token ?? "") && (a.value = !0);
	};
	return g(i, {
		title: m("password.change"),
		action: a.value ? void 0 : m("password.save"),
		disabled: t.value,
		error: n.value,
		onSubmit: (e) => void o(e),
		onClose: e,
		children: a.value ? g("p", {
			role: "status",
			children: m("password.done")
		}) : g(f, { children: [g(u, {
			label: m("password.current"),
			name: "current",
			type: "password",
			autocomplete: "current-password",
			required: !0
		}), g($, { agent: d.value?.agent ?? "" })] })
	}, a.value);
}
function er({ credentials: e, token: t }) {
	let { busy: n, error: r, submit: i } = un();
	return g(q, {
		title: m("password.choose"),
		action: m("password.save"),
		disabled: n.value,
		error: r.value,
		onSubmit: (n) => void i(n, e.password, t),
		onClose: _,
		children: [g("p", { children: m("password.temporary") }), g($, { agent: e.agent })]
	});
}
// src/staff/account/Links.tsx
var tr = [
	300,
	700,
	1500,
	3e3
];
function nr() {
	let { busy: e, error: t, run: n } = s(), r = b(!1), i = async (e) => {
		await y("POST /v1/sign-in/forgot-password", { body: {
			agent: e,
			language: ee()
		} }), r.value = !0;
	};
	return g(q, {
		title: W(r.value ? "forgot.sentTitle" : "forgot.title"),
		action: r.value ? void 0 : W("forgot.send"),
		disabled: e.value,
		error: t.value,
		onSubmit: (e) => void n(() => i(K(e, "agent"))),
		onClose: _,
		children: [g("p", {
			role: "status",
			children: W(r.value ? "forgot.sent" : "forgot.explain")
		}), !r.value && g(u, {
			label: m("signIn.name"),
			name: "agent",
			autocomplete: "username",
			autocapitalize: "none",
			spellcheck: !1,
			required: !0
		})]
	});
}
var rr = () => g(q, {
	title: W("forgot.title"),
	onClose: _,
	children: g("p", { children: W("forgot.askAdmin") })
}), ir = () => history.replaceState(null, "", location.pathname);
async function ar(t, n) {
	for (let r of tr) try {
		return await p(t, n);
	} catch (t) {
		if (!(t instanceof e)) throw t;
		await a(r);
	}
	_();
}
function or({ link: e }) {
	let { data: t, problem: n } = l(() => y("POST /v1/sign-in/link", { body: e }), e.key), { busy: r, error: i, run: a } = s(G), o = async (t) => {
		await y("POST /v1/sign-in/link/password", { body: {
			link: e,
			new: t
		} }), ir(), await ar(e.account, t);
	}, u = (e) => {
		i.value = ln(e), i.value || a(() => o(K(e, "new")));
	}, d = () => {
		ir(), _();
	}, { value: f } = t;
	if (!f) return g(q, {
		title: n.value ? W("link.invalidTitle") : m("password.choose"),
		onClose: d,
		children: g("p", {
			role: "status",
			children: W(n.value ? "link.invalid" : "link.checking")
		})
	});
	let p = c();
	return g(q, {
		title: f.invitation ? W("link.welcome", { name: ne(f.nick) }) : W("forgot.title"),
		action: m("password.save"),
		disabled: r.value,
		error: i.value,
		onSubmit: u,
		onClose: d,
		children: [
			g("p", { children: W("link.choose", { name: e.account }) }),
			p && p.agent !== e.account && g("p", {
				class: "soft",
				children: W("link.replaces", { name: p.agent })
			}),
			g($, { agent: e.account })
		]
	});
}
// src/staff/account/SecondFactor.tsx
function sr({ onClose: e }) {
	let t = b(null), n = () => t.value = null, { value: r } = t;
	return r ? r === "add" || r === "replace" ? g(dr, {
		replaces: r === "replace",
		onClose: n
	}) : g(ei, {
		task: r,
		onClose: n
	}) : g(ur, {
		onChoose: (e) => t.value = e,
		onClose: e
	});
}
function cr({ password: e, second_factor: t, second_factor_required: n }) {
	return e === "none" ? [] : t ? n ? ["renew", "replace"] : [
		"renew",
		"replace",
		"remove"
	] : ["add"];
}
function lr({ password: e, second_factor: t, recovery_codes: n }) {
	return e === "none" ? W("factor.provider") : t ? W("factor.on", { count: n }) : W("factor.off");
}
function ur({ onChoose: e, onClose: t }) {
	let { data: n, problem: r } = l(() => y("GET /v1/agents/me/account", {}), ""), { value: a } = n;
	return g(i, {
		title: W("factor.title"),
		error: r.value ? o(r.value) : "",
		onClose: t,
		children: [g("p", {
			role: "status",
			children: a && lr(a)
		}), a && g("div", {
			class: "factor-tasks",
			children: cr(a).map((t) => g(h, {
				primary: t === "add",
				onClick: () => e(t),
				children: W(`factor.${t}`)
			}, t))
		})]
	}, !a);
}
function dr({ replaces: e, onClose: t }) {
	let { busy: n, error: r, run: a } = s((e) => e.code === "sign_in_failed" ? m("password.wrong") : G(e)), o = b(null), c = async (e) => {
		let t = {
			agent: d.peek()?.agent ?? "",
			password: e
		};
		o.value = {
			credentials: t,
			secret: await X(t)
		};
	};
	return o.value ? g(Z, {
		Form: i,
		...o.value,
		replaces: e,
		onDone: t,
		onClose: t
	}) : g(i, {
		title: W("enroll.title"),
		action: W("continue"),
		disabled: n.value,
		error: r.value,
		onSubmit: (e) => void a(() => c(K(e, "password"))),
		onClose: t,
		children: [g("p", { children: W("enroll.password") }), g(u, {
			label: m("password.current"),
			name: "password",
			type: "password",
			autocomplete: "current-password",
			required: !0
		})]
	});
}
function ei({ task: e, onClose: t }) {
	let { busy: n, error: r, run: a } = s(G), o = b(null), c = async (n) => {
		if (e === "remove") return y("POST /v1/agents/me/second-factor/remove", { body: n }).then(t);
		o.value = (await y("POST /v1/agents/me/second-factor/recovery-codes", { body: n })).recovery_codes;
	};
	return o.value ? g(Y, {
		Form: i,
		codes: o.value,
		onDone: t
	}) : g(i, {
		title: W("factor.title"),
		action: W(`factor.${e}`),
		disabled: n.value,
		error: r.value,
		onSubmit: (e) => void a(() => c({ code: K(e, "code") })),
		onClose: t,
		children: [g("p", { children: [
			W(`factor.${e}Explain`),
			" ",
			W("code.enter")
		] }), g(J, {})]
	});
}
// src/staff/account/forms.tsx
function ti({ step: e }) {
	switch (e.kind) {
		case "forgot": return e.byEmail ? g(nr, {}) : g(rr, {});
		case "link": return g(or, { link: e.link });
		case "code": return g(ni, { credentials: e.credentials });
		case "temporary": return g(er, {
			credentials: e.credentials,
			token: e.token
		});
		case "setup": return g(Z, {
			Form: q,
			credentials: e.credentials,
			onDone: (t) => se(t, e.credentials.password),
			onClose: _
		});
	}
}
function ni({ credentials: { agent: e, password: t } }) {
	let { busy: n, error: r, run: i } = s(G);
	return g(q, {
		title: W("factor.title"),
		action: W("code.verify"),
		disabled: n.value,
		error: r.value,
		onSubmit: (n) => void i(() => p(e, t, K(n, "code"))),
		onClose: _,
		children: [
			g("p", { children: W("code.enter") }),
			g(J, {}),
			g("p", {
				class: "soft",
				children: W("code.lost")
			})
		]
	});
}
export { dn as PasswordDialog, sr as SecondFactorDialog, ti as Step };
