// node_modules/preact/dist/preact.mjs
var e, t, n, r, i, a, o, s, c, l, u, d = Symbol.for("pv"), f = {}, p = [], m = /^m(i|n|o|s|text|space)$/, h = Array.isArray, g = p.slice, _ = Object.assign;
function v(e) {
	e && e.parentNode && e.remove();
}
function y(e, t, n) {
	var r, i, a, o = {}, s = arguments.length;
	for (a in t) a == "key" ? r = t[a] : a == "ref" && typeof e != "function" ? i = t[a] : o[a] = t[a];
	return s > 2 && (o.children = s > 3 ? g.call(arguments, 2) : n), b(e, o, r, i, null);
}
function b(n, r, i, a, o) {
	var s = {
		type: n,
		props: r,
		key: i,
		ref: a,
		__k: null,
		__: null,
		__b: 0,
		__e: null,
		__c: null,
		constructor: d,
		__v: o || ++t,
		__i: -1,
		__u: 0
	};
	return !o && e.vnode && e.vnode(s), s;
}
function x(e) {
	return e.children;
}
function S(e, t) {
	this.props = e, this.context = t, this.__g = 0;
}
function ee(e, t) {
	if (t != null) {
		for (var n; t < e.__k.length; t++) if ((n = e.__k[t]) && n.__e) return n.__e;
		if (typeof e.type != "function" || e.props.__P) return null;
	}
	return e.__ && ee(e.__, e.__i + 1);
}
function C(t) {
	(8 & t.__g || (t.__g |= 8, r.push(t), a++)) && i == e.debounceRendering || ((i = e.debounceRendering) || queueMicrotask)(w);
}
function w() {
	try {
		for (var t, n, s, c, l, u, f, p = 1; r.length;) if (e.__k && e.__k(), r.length > p && r.sort(o), t = r.shift(), p = r.length, t && 8 & t.__g && (l = t.__P) && (c = (n = t.__v).__e, u = [], f = [], (s = _({ constructor: d }, n)).__v = n.__v + 1, e.vnode && e.vnode(s), O(l, s, n, t.__n, l.namespaceURI, 32 & n.__u ? [c] : null, u, c || ee(n), 32 & n.__u, f), s.__v = n.__v, s.__.__k[s.__i] = s, se(u, s, f), n.__ = n.__e = null, s.__e != c)) for (; (s = s.__) && s.__c && !s.props.__P;) s.__e = null, s.__k.some(function(e) {
			return e && (s.__e = e.__e);
		});
	} finally {
		(a = r.length) && (i || queueMicrotask)(w);
	}
}
function te(e, t, n, r, i, a, o, s, c, l, u) {
	var d, m, g, _, v, y, b, x = r.__k || p;
	for (h(t) || (t = [t]), c = T(n, t, x, c, y = t.length), d = 0; d < y; d++) (g = n.__k[d]) != null && (m = ~g.__i && x[g.__i] || f, g.__i = d, b = O(e, g, m, i, a, o, s, c, l, u), _ = g.__e, (m.ref != g.ref || 8 & m.__u) && (m.ref && k(m.ref, null, g, m), g.ref && u.push(g.ref, g.__c || _, g)), v ||= _, !(4 & g.__u) || g.__v && c && c == m.__e && typeof g.type == "function" ? typeof g.type == "function" && b !== void 0 ? c = b : _ && (c = _.nextSibling) : c = E(g, c, e, !m.__v), m.__ && (m.__ = m.__e = null), g.__u &= -21);
	return n.__e = v, c;
}
function T(e, t, n, r, i) {
	var a, o, s, c, l, u, f, p, m, g = n.length, _ = g, v = 0, y = 0, S = e.__k = Array(i);
	for (a = 0; a < i; a++) (o = t[a]) != null && typeof o != "boolean" && typeof o != "function" ? (typeof o != "object" || o.constructor === String ? o = S[a] = b(null, o) : h(o) ? o = S[a] = b(x, { children: o }) : o.constructor === d && o.__b ? o = S[a] = b(o.type, o.props, o.key, o.ref, o.__v) : S[a] = o, c = a + v, o.__ = e, o.__b = e.__b + 1, s = null, ~(l = o.__i = D(o, n, c, _)) && (_--, (s = n[l]) && (s.__u |= 2)), s && s.__v ? (o.__u |= 16, l == c - 1 ? v-- : l == c + 1 ? v++ : l != c && (l > c ? v-- : v++, y = 1)) : (~l || (i > g ? v-- : i < g && v++), typeof o.type != "function" && (o.__u |= 4))) : S[a] = null;
	if (y) {
		for (u = [], f = [], a = 0; a < i; a++) if ((o = S[a]) && 16 & o.__u) {
			for (v = 0, p = u.length; v < p;) u[m = v + p >> 1] < o.__i ? v = m + 1 : p = m;
			u[v] = o.__i, f[a] = v + 1;
		}
		for (v = u.length; a--;) f[a] && (f[a] == v ? v-- : S[a].__u |= 4);
	}
	if (_) for (a = 0; a < g; a++) !(s = n[a]) || 2 & s.__u || (s.__e == r && (r = ee(s)), le(s, s));
	return r;
}
function E(e, t, n, r) {
	var i, a, o, s, c;
	if (typeof e.type == "function") {
		if (e.props.__P) return t;
		if (i = e.__k) for (a = 0; a < i.length; a++) (o = i[a]) && (o.__ = e, t = E(o, t, n, !1));
		return t;
	}
	for (t && !t.parentNode && (t = ee(e)) && !t.parentNode && (t = null), s = e.__e, c = t; c && c.nodeType == 8;) c = c.nextSibling;
	for (s != c && (!r && n.moveBefore && s.parentNode ? n.moveBefore(s, t) : n.insertBefore(s, t || null)), t = s; (t &&= t.nextSibling) && t.nodeType == 8 && !t.data.startsWith("$s"););
	return t;
}
function D(e, t, n, r) {
	var i, a = e.key, o = e.type, s = t[n], c = s && !(2 & s.__u);
	if (s === null && a == null || c && a == s.key && o == s.type) return n;
	if (r > +!!c) {
		for (i = n - 1; i >= 0; i--) if ((s = t[i]) && !(2 & s.__u) && a == s.key && o == s.type) return i;
		for (i = n + 1; i < t.length; i++) if ((s = t[i]) && !(2 & s.__u) && a == s.key && o == s.type) return i;
	}
	return -1;
}
function ne(e, t, n) {
	n ??= "", t[0] == "-" ? e.setProperty(t, n) : e[t] = n;
}
function re(e, t, n, r, i) {
	var a, o;
	if (t == "style") {
		if (typeof n == "string") e.style.cssText = n;
		else {
			if (typeof r == "string" && (e.style.cssText = r = ""), r) for (t in r) n && t in n || ne(e.style, t);
			if (n) for (t in n) r && n[t] === r[t] || ne(e.style, t, n[t]);
		}
	} else if (t[0] == "o" && t[1] == "n") typeof n != "function" && (n = null), (e.__e ||= {})[t] = n, n && typeof r == "function" || (o = u[t] || (u[t] = ie(t)), (e.__a ||= {})[t] = l, a = t != (t = t.replace(c, "$1")), (t = t.slice(2))[0] < "a" && (t = t.toLowerCase()), n ? e.addEventListener(t, o, a) : e.removeEventListener(t, o, a));
	else {
		if (i == "http://www.w3.org/2000/svg") t = t.replace(/xlink(H|:h)/, "h").replace(/sName$/, "s");
		else if (t != "width" && t != "height" && t != "href" && t != "list" && t != "form" && t != "tabIndex" && t != "download" && t != "rowSpan" && t != "colSpan" && t != "role" && t != "popover" && t in e) try {
			e[t] = n ?? "";
			return;
		} catch {}
		if (typeof n == "function") return;
		n == null || !1 === n && t[4] != "-" ? e.removeAttribute(t) : e.setAttribute(t, t == "popover" && n == 1 ? "" : n);
	}
}
function ie(t) {
	return function(n) {
		var r = this.__e;
		if (r) {
			if (r = r[t], n[s] == null) n[s] = l++;
			else if (n[s] < this.__a[t]) return;
			return r(e.event ? e.event(n) : n);
		}
	};
}
function O(t, n, r, i, a, o, s, c, l, u) {
	var f, m, h, g, y, b, C, w, T, E, D, ne, re, ie, O, se, k, A, j = n.type;
	if (n.constructor !== d) return null;
	128 & r.__u && (l = 32 & r.__u, f = r.__c.__z) && (n.__u |= l, m = o = [], f.nodeType == 8 ? c = ae(f, o) : o.push(f), c = o[0] || c), (f = e.__b) && f(n);
	e: if (typeof j == "function") {
		h = s.length;
		try {
			if (w = n.props, T = (f = j.prototype) && f.render, E = (f = j.contextType) && i[f.__c], D = f ? E ? E.props.value : f.__ : i, (g = r.__c) ? (n.__c = g, 2 & g.__g && (g.__g |= 1)) : (T ? n.__c = g = new j(w, D) : (n.__c = g = new S(w, D), g.constructor = j, g.render = ue), E && E.sub(g), g.state || (g.state = {}), g.__n = i, g.__g |= 8, g.__h = [], g.__k = []), T && (g.__s || (g.__s = g.state), j.getDerivedStateFromProps && (g.__s == g.state && (g.__s = _({}, g.__s)), _(g.__s, j.getDerivedStateFromProps(w, g.__s)))), y = g.props, b = g.state, g.__v = n, r.__c) {
				if (w !== y && T && !j.getDerivedStateFromProps && g.componentWillReceiveProps && g.componentWillReceiveProps(w, D), n.__v == r.__v && !(8 & g.__g) || !(4 & g.__g) && g.shouldComponentUpdate && !1 === g.shouldComponentUpdate(w, g.__s, D)) {
					n.__v != r.__v && (g.props = w, g.state = g.__s, g.__g &= -9), n.__e = r.__e, n.__k = r.__k, n.__k.some(function(e) {
						e && (e.__ = n);
					}), p.push.apply(g.__h, g.__k), g.__k = [], g.__h.length && s.push(g), c = ee(r);
					break e;
				}
				g.componentWillUpdate && g.componentWillUpdate(w, g.__s, D), T && g.componentDidUpdate && g.__h.push(function() {
					g.componentDidUpdate(y, b, C);
				});
			} else T && !j.getDerivedStateFromProps && g.componentWillMount && g.componentWillMount(), T && g.componentDidMount && g.__h.push(g.componentDidMount);
			g.context = D, g.props = w, g.__P = t, g.__g &= -5, ne = e.__r, re = T ? 1 : 25;
			do
				g.__g &= -9, ne && ne(n), f = g.render(g.props, g.state = g.__s, g.context);
			while (8 & g.__g && --re);
			T && (p.push.apply(g.__h, g.__k), g.__k = []), g.state = g.__s, g.getChildContext && (i = _({}, i, g.getChildContext())), T && r.__c && g.getSnapshotBeforeUpdate && (C = g.getSnapshotBeforeUpdate(y, b)), ie = f && f.type === x && f.key == null ? f.props.children : f, w.__P && (f = c, a = (t = w.__P).namespaceURI, l = o = null, r.props && r.props.__P != t && (r.__k.some(function(e) {
				e && le(e, e);
			}), r.__k = null), c = r.__k && ee(r, 0)), c = te(t, ie, n, r, i, a, o, s, c, l, u), w.__P && (n.__e = null, c = f), n.__u &= -161, m && m.some(v), g.__h.length && s.push(g), 1 & g.__g && (g.__g &= -4);
		} catch (t) {
			if (s.length = h, n.__v = null, l || o) {
				if (t && t.then) {
					if (n.__u |= 128 | l, o) {
						for (~(k = o.indexOf(c || void 0)) || (k = o.length); (A = o[k - 1]) && A.nodeType == 8;) k--;
						for (; k < o.length; k++) if (A = o[k]) {
							if (o[k] = null, O) {
								if (A == se) break;
							} else {
								if (A.nodeType != 8) break;
								A.data.startsWith("$s") && (se = ae(O = A));
							}
						}
					}
					if (!O) {
						for (; c && c.nodeType == 8 && c.nextSibling;) c = c.nextSibling;
						O = c;
					}
					(f = ae(O = n.__c.__z || (n.__c.__z = O))) ? (n.__e = O, c = f) : n.__e = c, c &&= c.nextSibling;
				} else o && o.some(v);
			} else n.__e = r.__e;
			n.__k ||= r.__k || [], n.__k.some(function(e) {
				e && (e.__ = n);
			}), t && t.then || oe(n), (f = r.__c) && f.__v != n && ((n.__c = f).__v = n), e.__e(t, n, r);
		}
	} else c = n.__e = ce(r.__e, n, r, i, a, o, s, l, u, t);
	return (f = e.diffed) && f(n), c;
}
function ae(e, t) {
	if (e && e.nodeType == 8 && e.data.startsWith("$s")) for (var n = 1; e = e.nextSibling;) {
		if (e.nodeType == 8) {
			if (e.data.startsWith("$s")) n++;
			else if (e.data.startsWith("/$s") && !--n) return e;
		}
		t && t.push(e);
	}
}
function oe(e) {
	e && (e.__c && (e.__c.__g |= 4), e.__k && e.__k.some(oe));
}
function se(t, n, r) {
	for (var i = 0; i < r.length;) k(r[i++], r[i++], r[i++]);
	e.__c && e.__c(n, t), t.some(function(n) {
		try {
			t = n.__h, n.__h = [], t.some(function(e) {
				e.call(n);
			});
		} catch (t) {
			e.__e(t, n.__v);
		}
	});
}
function ce(t, n, r, i, a, o, s, c, l, u) {
	var d, p, h, _, y, b, x, S, C = r.props || f, w = n.props, T = n.type;
	if (T == "svg" ? a = "http://www.w3.org/2000/svg" : T == "math" ? a = "http://www.w3.org/1998/Math/MathML" : a ||= "http://www.w3.org/1999/xhtml", o) {
		for (d = 0; d < o.length; d++) if ((y = o[d]) && (T ? y.localName == T : y.nodeType == 3)) {
			t = y, o[d] = null;
			break;
		}
	}
	if (!t) {
		if (S = u.ownerDocument || document, !T) return S.createTextNode(w);
		t = S.createElementNS(a, T, w.is ? w : u), c &&= (e.__m && e.__m(n, o), !1), o = null;
	}
	if (T) {
		if (u = T == "template" && t.content || t, o = T == "textarea" && w.defaultValue != null ? null : o && g.call(u.childNodes), !c && o) for (C = {}, d = 0; d < t.attributes.length; d++) C[(y = t.attributes[d]).name] = y.value;
		for (d in C) y = C[d], d == "dangerouslySetInnerHTML" ? h = y : d == "children" || d in w || d == "value" && "defaultValue" in w || d == "checked" && "defaultChecked" in w || re(t, d, null, y, a);
		for (d in w) y = w[d], d == "children" ? _ = y : d == "dangerouslySetInnerHTML" ? p = y : d == "value" ? b = y : d == "checked" ? x = y : c && typeof y != "function" || C[d] === y || re(t, d, y, C[d], a);
		p ? (c || h && (p.__html == h.__html || p.__html == t.innerHTML) || (t.innerHTML = p.__html), n.__k = []) : (h && (t.textContent = ""), (T == "foreignObject" || a == "http://www.w3.org/1998/Math/MathML" && m.test(T)) && (a = "http://www.w3.org/1999/xhtml"), te(u, _, n, r, i, a, o, s, o ? o[0] : r.__k && ee(r, 0), c, l), o && o.some(v)), c && T != "textarea" || (d = "value", T == "progress" && b == null ? t.removeAttribute(d) : b == null || b === t[d] && (T != "progress" || b) || re(t, d, b, C[d], a), d = "checked", x != null && x != t[d] && re(t, d, x, C[d], a));
	} else C === w || c && t.data == w || (t.data = w);
	return t;
}
function k(t, n, r, i) {
	try {
		typeof t == "function" ? n ? n.__x = t(n) || 1 : (i &&= i.__c || i.__e) && (n = i.__x) && (i.__x = null, typeof n == "function" ? n() : t(null)) : t.current = n;
	} catch (t) {
		e.__e(t, r);
	}
}
function le(t, n, r) {
	var i, a, o, s;
	if (e.unmount && e.unmount(t), !(i = t.ref) || i.current && i.current != t.__e || k(i, null, n, t), i = t.__c) {
		if (i.componentWillUnmount) try {
			i.componentWillUnmount();
		} catch (t) {
			e.__e(t, n);
		}
		i.__P = i.__n = null;
	}
	if (i = t.__k) for (s = 0; s < i.length; s++) i[s] && le(i[s], n, typeof t.type != "function" || r && !t.props.__P);
	r || ((i = t.__c) && (i = i.__z) && (a = ae(i, o = [])) && (i == t.__e && o.some(v), v(a), v(i)), v(t.__e)), t.__e = t.__c = t.__ = null;
}
function ue(e, t, n) {
	return this.constructor(e, n);
}
e = { __e: function(e, t, n, r) {
	for (var i, o, s; t = t.__;) if ((i = t.__c) && (t = i.__v) && !(1 & i.__g)) {
		i.__g |= 4;
		try {
			if ((s = (o = i.constructor) && o.getDerivedStateFromError) && i.setState(o.getDerivedStateFromError(e)), i.componentDidCatch && (i.componentDidCatch(e, r || {}), s = 1), s && 8 & i.__g) return void (i.__g |= 2);
		} catch (t) {
			e = t;
		}
	}
	throw a = 0, e;
} }, t = 0, n = function(e) {
	return e != null && e.constructor === d;
}, S.prototype.setState = function(e, t) {
	var n = this.__s;
	n && n != this.state || (n = this.__s = _({}, this.state)), typeof e == "function" && (e = e(_({}, n), this.props)), e && (_(n, e), this.__v && (t && this.__k.push(t), C(this)));
}, S.prototype.forceUpdate = function(e) {
	this.__v && (this.__g |= 4, e && this.__h.push(e), C(this));
}, S.prototype.render = x, r = [], a = 0, o = function(e, t) {
	return e.__v.__b - t.__v.__b;
}, s = Symbol(), c = /(PointerCapture)$|Capture$/i, l = 0, u = {};
// node_modules/preact/hooks/dist/hooks.mjs
var A, j, de, fe = Object.is, pe = 0, me = [], he = [], M = e, ge = M.__r, _e = M.diffed, et = M.__c, tt = M.unmount;
function nt(e) {
	var t = A++;
	M.__h && M.__h(j, t, pe || e), pe = 0;
	var n = j.__H || (j.__H = {
		__: [],
		__h: []
	});
	return n.__[t] || (n.__[t] = {});
}
function N(e, t) {
	var n = nt(3);
	!M.__s && pt(n.__H, t) && (n.__P = !0, n.__ = e, n.u = t, j.__H.__h.push(n));
}
function rt(e, t) {
	var n = nt(4);
	!M.__s && pt(n.__H, t) && (n.__P = !1, n.__ = e, n.u = t, j.__h.push(n));
}
function P(e) {
	return pe = 5, it(function() {
		return { current: e };
	}, []);
}
function it(e, t) {
	var n = nt(7);
	return pt(n.__H, t) && (n.__ = e(), n.__H = t), n.__;
}
function at() {
	for (var e = nt(11), t = j.__v; !e.__;) {
		var n = t.__c || t, r = n.__m || !t.__ && (n.__m = ["P0", 0]);
		r && (e.__ = r[0] + "-" + r[1]++), t = t.__;
	}
	return e.__;
}
function ot(e) {
	for (var t, n = [], r = function() {
		try {
			dt(t);
		} catch (r) {
			e ? M.__e(r, { __: (t = t.__P) && t.__v }) : (t.__c = function() {
				throw r;
			}, n.push(t));
		}
	}; t = he.shift();) r();
	he = n;
}
function st() {
	var e;
	do
		for (ot(1); e = me.shift();) {
			var t = e.__H;
			if (e.__P && t) try {
				t.__h.some(dt), t.__h.some(ft), t.__h = [];
			} catch (n) {
				t.__h = [], M.__e(n, e.__v);
			}
		}
	while (he.length);
}
M.__k = ot, M.__r = function(e) {
	ge && ge(e);
	var t = e.__c, n = t.__H;
	n && (j == t ? t.__h = [] : (n.__h.some(dt), n.__h.some(ft)), n.__h = [], n.__.some(function(e) {
		e.__N && (e.__ = e.__N), e.u = e.__N = void 0;
	})), j = t, A = 0;
}, M.diffed = function(e) {
	_e && _e(e);
	var t = e.__c;
	t && t.__H && (t.__H.__h.length && ut(me.push(t)), t.__H.__.some(function(e) {
		e.u && (e.__H = e.u);
	})), j = null;
}, M.__c = function(e, t) {
	t.some(function(e) {
		try {
			e.__h.some(dt), e.__h = e.__h.filter(function(e) {
				return !e.__ || ft(e);
			});
		} catch (t) {
			e.__h = [function() {
				throw t;
			}];
		}
	}), et && et(e, t);
}, M.unmount = function(e) {
	tt && tt(e);
	var t, n, r = e.__c;
	r && r.__H && (r.__H.__.some(function(r) {
		try {
			if (r.__P && r.__c) {
				if (n === void 0) {
					for (n = e.__; n && (!n.__c || !n.__c.__P);) n = n.__;
					n &&= n.__c;
				}
				r.__P = n, ut(he.push(r));
			} else dt(r);
		} catch (e) {
			t = e;
		}
	}), r.__H = void 0, t && M.__e(t, r.__v));
};
var ct = typeof requestAnimationFrame == "function";
function lt(e) {
	var t = function() {
		clearTimeout(n), ct && cancelAnimationFrame(r), setTimeout(e);
	}, n = setTimeout(t, 35), r = ct && requestAnimationFrame(t);
}
function ut(e) {
	e != 1 && de == M.requestAnimationFrame || ((de = M.requestAnimationFrame) || lt)(st);
}
function dt(e) {
	var t = e.__c;
	typeof t == "function" && (e.__c = void 0, t());
}
function ft(e) {
	e.__c = e.__();
}
function pt(e, t) {
	return !e || e.length != t.length || t.some(function(t, n) {
		return !fe(t, e[n]);
	});
}
// node_modules/@preact/signals-core/dist/signals-core.module.js
var mt = Symbol.for("preact-signals");
function ht() {
	if (I > 1) I--;
	else {
		var e, t = !1;
		for ((function() {
			var e = on;
			for (on = void 0; e !== void 0;) {
				var t = e.S;
				if (t.v === e.v) for (var n = t.t; n !== void 0; n = n.x) n.i === e.i && (n.i = t.i);
				e = e.o;
			}
		})(); tn !== void 0;) {
			var n = tn;
			for (tn = void 0, nn++; n !== void 0;) {
				var r = n.u;
				if (n.u = void 0, n.f &= -3, !(8 & n.f) && ln(n)) try {
					n.c();
				} catch (n) {
					t ||= (e = n, !0);
				}
				n = r;
			}
		}
		if (nn = 0, I--, t) throw e;
	}
}
function gt(e) {
	if (I > 0) return e();
	an = ++rn, I++;
	try {
		return e();
	} finally {
		ht();
	}
}
var _t, F = void 0;
function en(e) {
	var t = F, n = _t;
	_t = F = void 0;
	try {
		return e();
	} finally {
		F = t, _t = n;
	}
}
var tn = void 0, I = 0, nn = 0, rn = 0, an = 0, on = void 0, sn = 0;
function cn(e) {
	if (F !== void 0) {
		var t = e.n;
		if (t === void 0 || t.t !== F) return t = {
			i: 0,
			S: e,
			p: F.s,
			n: void 0,
			t: F,
			e: void 0,
			x: void 0,
			r: t
		}, F.s !== void 0 && (F.s.n = t), F.s = t, e.n = t, 32 & F.f && e.S(t), t;
		if (t.i === -1) return t.i = 0, t.n !== void 0 && (t.n.p = t.p, t.p !== void 0 && (t.p.n = t.n), t.p = F.s, t.n = void 0, F.s.n = t, F.s = t), t;
	}
}
function L(e, t) {
	this.v = e, this.i = 0, this.n = void 0, this.t = void 0, this.l = 0, this.W = t?.watched, this.Z = t?.unwatched, this.name = t?.name;
}
L.prototype.brand = mt, L.prototype.h = function() {
	return !0;
}, L.prototype.S = function(e) {
	var t = this, n = this.t;
	n !== e && e.e === void 0 && (e.x = n, this.t = e, n === void 0 ? en(function() {
		var e;
		(e = t.W) == null || e.call(t);
	}) : n.e = e);
}, L.prototype.U = function(e) {
	var t = this;
	if (this.t !== void 0) {
		var n = e.e, r = e.x;
		n !== void 0 && (n.x = r, e.e = void 0), r !== void 0 && (r.e = n, e.x = void 0), e === this.t && (this.t = r, r === void 0 && en(function() {
			var e;
			(e = t.Z) == null || e.call(t);
		}));
	}
}, L.prototype.subscribe = function(e) {
	var t = this;
	return B(function() {
		var n = t.value;
		en(function() {
			return e(n);
		});
	}, { name: "sub" });
}, L.prototype.valueOf = function() {
	return this.value;
}, L.prototype.toString = function() {
	return this.value + "";
}, L.prototype.toJSON = function() {
	return this.value;
}, L.prototype.peek = function() {
	var e = this;
	return en(function() {
		return e.value;
	});
}, Object.defineProperty(L.prototype, "value", {
	get: function() {
		var e = cn(this);
		return e !== void 0 && (e.i = this.i), this.v;
	},
	set: function(e) {
		if (e !== this.v) {
			if (nn > 100) throw Error("Cycle detected");
			{
				let e = this;
				I !== 0 && nn === 0 && e.l !== an && (e.l = an, on = {
					S: e,
					v: e.v,
					i: e.i,
					o: on
				});
			}
			this.v = e, this.i++, sn++, I++;
			try {
				for (var t = this.t; t !== void 0; t = t.x) t.t.N();
			} finally {
				ht();
			}
		}
	}
});
function R(e, t) {
	return new L(e, t);
}
function ln(e) {
	for (var t = e.s; t !== void 0; t = t.n) if (t.S.i !== t.i || !t.S.h() || t.S.i !== t.i) return !0;
	return !1;
}
function un(e) {
	for (var t = e.s; t !== void 0; t = t.n) {
		var n = t.S.n;
		if (n !== void 0 && (t.r = n), t.S.n = t, t.i = -1, t.n === void 0) {
			e.s = t;
			break;
		}
	}
}
function dn(e) {
	for (var t = e.s, n = void 0; t !== void 0;) {
		var r = t.p;
		t.i === -1 ? (t.S.U(t), r !== void 0 && (r.n = t.n), t.n !== void 0 && (t.n.p = r)) : n = t, t.S.n = t.r, t.r !== void 0 && (t.r = void 0), t = r;
	}
	e.s = n;
}
function z(e, t) {
	L.call(this, void 0, t), this.x = e, this.s = void 0, this.g = sn - 1, this.f = 4;
}
z.prototype = new L(), z.prototype.h = function() {
	if (this.f &= -3, 1 & this.f) return !1;
	if ((36 & this.f) == 32 || (this.f &= -5, this.g === sn)) return !0;
	if (this.g = sn, this.f |= 1, this.i > 0 && !ln(this)) return this.f &= -2, !0;
	var e = F;
	try {
		un(this), F = this;
		var t = this.x();
		(16 & this.f || this.v !== t || this.i === 0) && (this.v = t, this.f &= -17, this.i++);
	} catch (e) {
		this.v = e, this.f |= 16, this.i++;
	}
	return F = e, dn(this), this.f &= -2, !0;
}, z.prototype.S = function(e) {
	if (this.t === void 0) {
		this.f |= 36;
		for (var t = this.s; t !== void 0; t = t.n) t.S.S(t);
	}
	L.prototype.S.call(this, e);
}, z.prototype.U = function(e) {
	if (this.t !== void 0 && (L.prototype.U.call(this, e), this.t === void 0)) {
		this.f &= -33;
		for (var t = this.s; t !== void 0; t = t.n) t.S.U(t);
	}
}, z.prototype.N = function() {
	if (!(2 & this.f)) {
		this.f |= 6;
		for (var e = this.t; e !== void 0; e = e.x) e.t.N();
	}
}, Object.defineProperty(z.prototype, "value", { get: function() {
	if (1 & this.f) throw Error("Cycle detected");
	var e = cn(this);
	if (this.h(), e !== void 0 && (e.i = this.i), 16 & this.f) throw this.v;
	return this.v;
} });
function fn(e, t) {
	return new z(e, t);
}
function pn(e) {
	var t = e.j;
	if (e.j = void 0, typeof t == "function") {
		I++;
		var n = F;
		F = void 0;
		try {
			t();
		} catch (t) {
			throw e.x = void 0, e.f &= -2, e.f |= 8, mn(e), t;
		} finally {
			F = n, ht();
		}
	}
}
function mn(e) {
	for (var t = e.s; t !== void 0; t = t.n) t.S.U(t);
	e.s = void 0, pn(e);
}
function hn(e) {
	if (F !== this) throw Error("Out-of-order effect");
	dn(this), F = e, this.f &= -2;
	try {
		8 & this.f && mn(this);
	} finally {
		ht();
	}
}
function gn(e, t) {
	this.x = e, this.j = void 0, this.s = void 0, this.u = void 0, this.f = 32, this.name = t?.name, _t && _t.push(this);
}
gn.prototype.c = function() {
	var e = this.S();
	try {
		if (8 & this.f || this.x === void 0) return;
		var t = this.x();
		typeof t == "function" && (this.j = t);
	} finally {
		e();
	}
}, gn.prototype.S = function() {
	if (1 & this.f) throw Error("Cycle detected");
	this.f |= 1, this.f &= -9, pn(this), un(this), I++;
	var e = F;
	return F = this, hn.bind(this, e);
}, gn.prototype.N = function() {
	2 & this.f || (this.f |= 2, this.u = tn, tn = this);
}, gn.prototype.d = function() {
	this.x = void 0, this.f |= 8, 1 & this.f || mn(this);
}, gn.prototype.dispose = function() {
	this.d();
};
function B(e, t) {
	var n = new gn(e, t);
	try {
		n.c();
	} catch (e) {
		throw n.d(), e;
	}
	var r = n.d.bind(n);
	return r[Symbol.dispose] = r, r;
}
// node_modules/@preact/signals/dist/signals.module.js
var _n, er, tr = typeof window < "u" && !!window.__PREACT_SIGNALS_DEVTOOLS__, nr = [];
B(function() {
	_n = this.N;
})();
function V(t, n) {
	e[t] = n.bind(null, e[t] || function() {});
}
function rr(e) {
	if (er) {
		var t = er;
		er = void 0, t();
	}
	er = e && e.S();
}
function ir(e) {
	var t = this, r = e.data, i = H(r);
	i.name = "ReactiveDom", i.value = r;
	var a = it(function() {
		for (var e = t, r = t.__v; r = r.__;) if (r.__c) {
			r.__c.__$f |= 4;
			break;
		}
		var a = fn(function() {
			var e = i.value.value;
			return e === 0 ? 0 : !0 === e ? "" : e || "";
		}), o = fn(function() {
			return !Array.isArray(a.value) && !n(a.value);
		}), s = B(function() {
			if (this.N = cr, o.value) {
				var t = a.value;
				e.__v && e.__v.__e && e.__v.__e.nodeType === 3 && (e.__v.__e.data = t);
			}
		}), c = t.__$u.d;
		return t.__$u.d = function() {
			s(), c.call(this);
		}, [o, a];
	}, []), o = a[0], s = a[1];
	return o.value ? s.peek() : s.value;
}
ir.displayName = "ReactiveTextNode", Object.defineProperties(L.prototype, {
	constructor: {
		configurable: !0,
		value: y(x, null).constructor
	},
	type: {
		configurable: !0,
		value: ir
	},
	props: {
		configurable: !0,
		get: function() {
			var e = this;
			return { data: { get value() {
				return e.value;
			} } };
		}
	},
	__b: {
		configurable: !0,
		value: 1
	}
}), V("__b", function(e, t) {
	if (rr(), typeof t.type == "string") {
		var n, r = t.props;
		for (var i in r) if (i !== "children") {
			var a = r[i];
			a instanceof L && (n || (t.__np = n = {}), n[i] = a, r[i] = a.peek());
		}
	}
	e(t);
}), V("__r", function(e, t) {
	if (e(t), t.type !== x) {
		rr();
		var n, r = t.__c;
		r && (r.__$f &= -2, (n = r.__$u) === void 0 && (r.__$u = n = function(e, t) {
			var n;
			return B(function() {
				n = this;
			}, { name: t }), n.c = e, n;
		}(function(e) {
			return function() {
				var t;
				tr && ((t = this.y) == null || t.call(this)), e.__$f |= 1, e.setState({});
			};
		}(r), typeof t.type == "function" ? t.type.displayName || t.type.name : ""))), rr(n);
	}
}), V("__e", function(e, t, n, r) {
	rr(), e(t, n, r);
}), V("diffed", function(e, t) {
	rr();
	var n;
	if (typeof t.type == "string" && (n = t.__e)) {
		var r = t.__np, i = t.props, a = n.U;
		if (a) for (var o in a) {
			var s = a[o];
			s === void 0 || r && o in r || (s.d(), a[o] = void 0);
		}
		if (r) for (var c in a || (a = {}, n.U = a), r) {
			var l = a[c], u = r[c];
			l === void 0 ? (l = ar(n, c, u, i), a[c] = l) : l.o(u, i);
		}
	}
	e(t);
});
function ar(e, t, n, r) {
	var i = t in e && e.ownerSVGElement === void 0, a = R(n);
	return {
		o: function(e, t) {
			a.value = e, r = t;
		},
		d: B(function() {
			this.N = cr;
			var n = a.value.value;
			r[t] !== n && (r[t] = n, i ? e[t] = n : n != null && (!1 !== n || t[4] === "-") ? e.setAttribute(t, n) : e.removeAttribute(t));
		})
	};
}
V("unmount", function(e, t) {
	if (typeof t.type == "string") {
		var n = t.__e;
		if (n) {
			var r = n.U;
			if (r) for (var i in n.U = void 0, r) {
				var a = r[i];
				a && a.d();
			}
		}
		var o = t.__np;
		if (o) {
			var s = t.props;
			for (var c in o) s[c] = o[c];
		}
		t.__np = void 0;
	} else {
		var l = t.__c;
		if (l) {
			l.__$f |= 8;
			var u = l.__$u;
			u && (l.__$u = void 0, u.d());
			var d = l.__$m;
			if (d) {
				l.__$m = void 0;
				for (var f; f = d.pop();) f[Symbol.dispose] && f[Symbol.dispose]();
			}
		}
	}
	e(t);
}), V("__k", function(e) {
	return en(e);
}), V("__h", function(e, t, n, r) {
	r < 3 && (t.__$f |= 2), e(t, n, r);
}), S.prototype.shouldComponentUpdate = function(e, t) {
	if (this.__R) return !0;
	var n = this.__$u, r = n && n.s !== void 0;
	for (var i in t) return !0;
	if (this.__f || typeof this.u == "boolean" && !0 === this.u) {
		var a = 2 & this.__$f;
		if (!(r || a || 4 & this.__$f) || 1 & this.__$f) return !0;
	} else if (!(r || 4 & this.__$f) || 3 & this.__$f) return !0;
	for (var o in e) if (o !== "__source" && e[o] !== this.props[o]) return !0;
	for (var s in this.props) if (!(s in e)) return !0;
	return !1;
};
function H(e, t) {
	return it(function() {
		return R(e, t);
	}, []);
}
var or = function(e) {
	queueMicrotask(function() {
		queueMicrotask(e);
	});
};
function sr() {
	gt(function() {
		for (var e; e = nr.shift();) _n.call(e);
	});
}
function cr() {
	nr.push(this) === 1 && (e.requestAnimationFrame || or)(sr);
}
// src/link/base.ts
var lr = import.meta.url, ur = new URL("..", lr);
function dr() {
	return Array.from(crypto.getRandomValues(new Uint8Array(16)), (e) => e.toString(16).padStart(2, "0")).join("");
}
var fr = (e) => 20 + Math.random() * Math.min(4e3, 100 * 2 ** e), pr = (e) => new Promise((t) => setTimeout(t, e)), mr = {
	skew: 0,
	note(e) {
		let t = Date.parse(e ?? "") + 500 - Date.now();
		Number.isNaN(t) || (mr.skew = Math.abs(t) > 2e3 ? t : 0);
	},
	now() {
		return Date.now() + mr.skew;
	},
	secondsUntil(e) {
		return Math.max(0, Math.ceil((Date.parse(e) - mr.now()) / 1e3));
	}
};
// \0@oxc-project+runtime@0.163.0/helpers/esm/typeof.js
function hr(e) {
	"@babel/helpers - typeof";
	return hr = typeof Symbol == "function" && typeof Symbol.iterator == "symbol" ? function(e) {
		return typeof e;
	} : function(e) {
		return e && typeof Symbol == "function" && e.constructor === Symbol && e !== Symbol.prototype ? "symbol" : typeof e;
	}, hr(e);
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/toPrimitive.js
function gr(e, t) {
	if (hr(e) != "object" || !e) return e;
	var n;
	if (typeof Symbol < "u" && (n = e[Symbol.toPrimitive]) !== void 0) {
		var r = n.call(e, t || "default");
		if (hr(r) != "object") return r;
		throw TypeError("@@toPrimitive must return a primitive value.");
	}
	return (t === "string" ? String : Number)(e);
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/defineProperty.js
function U(e, t, n) {
	return (t = function(e) {
		var t = gr(e, "string");
		return hr(t) == "symbol" ? t : t + "";
	}(t)) in e ? Object.defineProperty(e, t, {
		value: n,
		enumerable: !0,
		configurable: !0,
		writable: !0
	}) : e[t] = n, e;
}
// src/link/call.ts
var _r = (e) => e === 0 || e === 429 || e >= 500, W = class extends Error {
	constructor(e, t, n) {
		let r = t?.detail || t?.title;
		super(r || (e ? `the server returned HTTP ${e}` : "the server cannot be reached")), U(this, "status", void 0), U(this, "code", void 0), U(this, "refusal", void 0), U(this, "retry", void 0), this.status = e, this.refusal = t ?? {}, this.code = t?.code ?? "", this.retry = Number(n) > 0 ? Number(n) * 1e3 : 0;
	}
	get again() {
		return _r(this.status);
	}
};
async function G(e, t, n = {}) {
	let { token: r, body: i, headers: a = {}, limit: o = 1e4 } = n, s, c;
	try {
		s = await fetch(new URL(t, ur), {
			method: e,
			headers: {
				...i === void 0 ? {} : { "Content-Type": "application/json" },
				...r ? { Authorization: `Bearer ${r}` } : {},
				...a
			},
			...i === void 0 ? {} : { body: JSON.stringify(i) },
			signal: AbortSignal.timeout(o)
		}), c = await s.text();
	} catch {
		throw new W(0);
	}
	mr.note(s.headers.get("Date"));
	let l = function(e) {
		try {
			return e ? JSON.parse(e) : null;
		} catch {
			return null;
		}
	}(c);
	if (s.ok) return l;
	throw new W(s.status, l, s.headers.get("Retry-After"));
}
async function ei(e, t = () => {}) {
	for (let n = 0;; n += 1) try {
		return await e();
	} catch (e) {
		if (!(e instanceof W) || !e.again) throw e;
		t(e), await pr(Math.max(e.retry, fr(n)));
	}
}
// src/link/thread.ts
var ti = 3e3, ni = (e) => `${e.seq} ${e.at} ${e.type}`, ri = 0;
function ii() {
	return ri = Math.max(ri + 1, Date.now() * 1e3);
}
var ai = class {
	constructor(e) {
		U(this, "seq", 0), U(this, "outbox", void 0), U(this, "live", !1), U(this, "options", void 0), U(this, "known", void 0), U(this, "flying", null), U(this, "marks", new Map()), U(this, "unproved", !1), U(this, "doubts", !1), U(this, "proof", void 0), U(this, "slow", void 0), this.options = e;
		let { name: t, store: n } = e;
		this.known = n.get(`${t}.seq`) ?? 0;
		let r = n.keys(`${t}.out.`).map((e) => n.get(e));
		this.outbox = r.filter((e) => e !== null).sort((e, t) => e.n - t.n);
	}
	resume() {
		let { seq: e, doubts: t } = this;
		return this.doubts = !1, this.unproved = e > 0 && !t, t ? e : Math.max(0, e - 1);
	}
	belongs(e) {
		return e.seq > this.seq ? !this.unproved : (e.seq === this.seq && (this.unproved = !1), this.marks.get(e.seq) === ni(e));
	}
	accept(e) {
		if (e.seq <= this.seq) return;
		this.seq = e.seq, this.marks.set(e.seq, ni(e)), this.seq > this.known && (this.known = this.seq, this.options.store.set(`${this.options.name}.seq`, this.known));
		let t = this.outbox.find((t) => t.seq === e.seq || e.id && t.frame.id === e.id);
		this.options.onEvent(e), t && this.settle(t);
	}
	post(e) {
		let t = {
			...e,
			id: e.id ?? dr()
		};
		(e.op === "send" || e.op === "notice") && (t.after = this.known);
		let n = {
			n: ii(),
			at: new Date().toISOString(),
			frame: t,
			state: "sending"
		};
		return this.outbox.push(n), this.keep(n), this.changed(), this.live || this.options.onSlow?.(), t.id;
	}
	up() {
		this.live = !0, clearTimeout(this.proof), this.proof = setTimeout(() => {
			this.unproved && (this.doubts = !0, this.options.onDoubt());
		}, ti), this.pump();
	}
	get busy() {
		return this.live && this.flying !== null;
	}
	down() {
		this.live = !1, this.flying = null, clearInterval(this.slow);
	}
	answered({ id: e, seq: t }) {
		this.landed(e);
		let n = this.outbox.find((t) => t.frame.id === e);
		n && (n.state = "sent", t !== void 0 && (n.seq = t), this.drop(n), n.frame.op !== "send" || t && t <= this.seq) && this.settle(n), this.changed();
	}
	refused(e) {
		if (e.code === "rewound") return this.rewind();
		let { id: t = "", status: n = 0, code: r, retry_ms: i = 0 } = e;
		this.landed(t);
		let a = this.outbox.find((e) => e.frame.id === t);
		if (!a || a.state === "sent") return this.changed();
		_r(n) || r === "unknown" ? setTimeout(() => this.pump(), Math.max(i, 500 + Math.random() * 500)) : (a.state = "refused", a.refusal = e, a.frame.text ? this.keep(a) : this.drop(a), this.changed());
	}
	rewind() {
		this.down(), this.seq = 0, this.known = 0, this.unproved = !1, this.marks.clear(), this.options.store.remove(`${this.options.name}.seq`);
		for (let e of this.outbox.filter((e) => e.state !== "refused")) e.state = "sending", e.frame.after && (e.frame.after = 0), this.keep(e);
		this.options.onRewind();
	}
	settle(e) {
		this.landed(e.frame.id), this.drop(e), this.outbox = this.outbox.filter((t) => t.n !== e.n), this.changed();
	}
	erase() {
		let { name: e, store: t } = this.options;
		this.down(), clearTimeout(this.proof);
		for (let n of t.keys(`${e}.`)) t.remove(n);
	}
	pump() {
		if (!this.live || this.flying) return;
		let e = this.outbox.find((e) => e.state === "sending");
		e && (this.flying = e.frame.id, e.tried || (e.tried = !0, this.keep(e)), clearInterval(this.slow), this.slow = setInterval(() => this.options.onSlow?.(), 3e3), this.options.transmit(e.frame));
	}
	landed(e) {
		this.flying === e && (this.flying = null, clearInterval(this.slow));
	}
	keep(e) {
		this.options.store.set(`${this.options.name}.out.${e.n}`, e);
	}
	drop(e) {
		this.options.store.remove(`${this.options.name}.out.${e.n}`);
	}
	changed() {
		this.options.onOutbox(this.outbox), this.pump();
	}
};
function oi(e, t) {
	if (t.event && !e.belongs(t.event)) e.rewind();
	else if (t.event) e.accept(t.event);
	else if (t.ack) e.answered(t.ack);
	else if (t.refused) e.refused(t.refused);
	else return !1;
	return !0;
}
// src/link/wire.ts
var si = {
	visible: 1500,
	hidden: 25e3
}, ci = {
	first: 2e3,
	longest: 16e3
}, li = {
	after: 15e3,
	longest: 3e3
}, ui = class {
	constructor(e) {
		U(this, "heard", 0), U(this, "options", void 0), U(this, "socket", null), U(this, "greeted", !1), U(this, "ended", !1), U(this, "attempt", 0), U(this, "said", Date.now()), U(this, "asked", 0), U(this, "answer", ci.first), U(this, "beat", void 0), U(this, "limit", void 0), U(this, "again", null), U(this, "wake", () => {
			document.visibilityState === "visible" && this.check();
		}), this.options = e;
	}
	start() {
		window.addEventListener("online", this.wake), document.addEventListener("visibilitychange", this.wake), this.beat = setInterval(() => {
			this.open && !this.asked && Date.now() - this.heard > si[document.visibilityState] && this.check();
		}, 500), this.connect();
	}
	stop() {
		window.removeEventListener("online", this.wake), document.removeEventListener("visibilitychange", this.wake), clearInterval(this.beat), this.again && clearTimeout(this.again), this.ended = !0, this.forget();
	}
	get open() {
		return this.socket?.readyState === WebSocket.OPEN && this.greeted;
	}
	send(e) {
		return e.op !== "ping" && (this.said = Date.now()), this.open ? (this.socket?.send(JSON.stringify(e)), !0) : (this.again && this.connect(), !1);
	}
	check() {
		if (this.again) return this.connect();
		if (!this.open) return;
		let e = Date.now(), t = this.socket;
		this.asked = e, this.send({ op: "ping" }), setTimeout(() => {
			this.asked = 0, this.socket !== t || this.heard >= e || (this.answer = Math.min(ci.longest, this.answer * 2), this.drop());
		}, this.answer);
	}
	renew() {
		this.socket && this.drop();
	}
	connect() {
		this.again && clearTimeout(this.again), this.again = null;
		let e = new URL(this.options.path(), ur);
		e.protocol = e.protocol.replace("http", "ws");
		let { token: t } = this.options, n = new WebSocket(e, ["holdfast.v1", `bearer.${typeof t == "string" ? t : t()}`]);
		this.socket = n, this.greeted = !1;
		let r = Math.min(8e3, 1e3 * 2 ** Math.max(0, this.attempt - 1));
		this.limit = setTimeout(() => void this.drop(), r), n.onopen = () => this.up(), n.onmessage = ({ data: e }) => this.hear(n, JSON.parse(e)), n.onclose = ({ code: e }) => void this.drop(e);
	}
	hear(e, t) {
		this.heard = Date.now(), this.asked && this.heard - this.asked < ci.first && (this.answer = ci.first), t.pong || (this.said = this.heard), t.resume ? this.move(e, Date.now() + t.resume.within_ms / 2) : this.options.onFrame(t);
	}
	move(e, t) {
		this.socket === e && (this.isBusy() && Date.now() < t ? setTimeout(() => this.move(e, t), 20) : (this.forget(), this.options.onDown(), this.connect()));
	}
	up() {
		clearTimeout(this.limit), this.attempt = 0, this.heard = Date.now(), this.greeted = !0, this.options.onUp();
	}
	forget() {
		clearTimeout(this.limit);
		let e = this.socket;
		this.socket = null, e && (e.onopen = e.onmessage = e.onclose = null, e.close());
	}
	isBusy() {
		return this.options.busy?.() ?? !1;
	}
	leisure() {
		return this.attempt === 1 && !this.isBusy() && Date.now() - this.said > li.after ? Math.random() * li.longest : 0;
	}
	async drop(e) {
		let t = this.greeted;
		if (this.forget(), this.greeted = !1, t && this.options.onDown(), e === 4001 || e === 4002) return this.stop(), this.options.onEnd(e);
		this.attempt += 1, !await (this.options.onLost?.(this.attempt) ?? !0) || this.ended || this.socket || this.again || (this.again = setTimeout(() => this.connect(), fr(this.attempt) + this.leisure()));
	}
}, di = {
	send: "messages",
	notice: "notices",
	typing: "typing",
	data: "data",
	leave: "leave",
	close: "close"
}, fi = class {
	constructor(e) {
		U(this, "options", void 0), U(this, "path", void 0), U(this, "wire", void 0), U(this, "polling", !1), U(this, "ended", !1);
		let { thread: t, onState: n, onEnd: r } = e;
		this.options = e, this.path = `v1/sessions/${e.session}`, this.wire = new ui({
			path: () => `${this.path}/ws?from=${t.resume()}`,
			token: e.token,
			onFrame: (e) => this.frame(e),
			onUp: () => {
				this.polling = !1, n("connected"), t.up();
			},
			onDown: () => {
				t.down(), n("reconnecting");
			},
			onEnd: (e) => r(e === 4001 ? "token" : "over"),
			onLost: (e) => this.lost(e),
			busy: () => t.busy
		});
	}
	start() {
		this.options.onState("connecting"), this.wire.start();
	}
	stop() {
		this.ended = !0, this.polling = !1, this.wire.stop(), this.options.thread.down();
	}
	renew() {
		this.polling ? this.options.thread.up() : this.wire.renew();
	}
	check() {
		this.wire.check();
	}
	carry(e) {
		this.polling ? this.post(e) : this.wire.send(e);
	}
	frame(e) {
		e.typing ? this.options.onTyping(e.typing) : oi(this.options.thread, e);
	}
	async lost(e) {
		if (this.polling) return pr(3e4).then(() => !0);
		if (this.options.onState("reconnecting"), e < 3 || e % 3 != 0) return !0;
		try {
			await this.fetch(0);
		} catch (e) {
			return !this.refusedForGood(e);
		}
		return this.poll(), !0;
	}
	refusedForGood(e) {
		return !(e instanceof W) || ![
			401,
			403,
			404,
			410
		].includes(e.status) ? !1 : (this.stop(), this.options.onEnd(e.status === 410 ? "over" : "token"), !0);
	}
	async fetch(e) {
		let { thread: t, token: n } = this.options, r = await G("GET", `${this.path}/events?from=${t.seq}&wait=${e}&limit=500`, {
			token: n,
			limit: (e + 10) * 1e3
		}).catch((e) => {
			throw e.code === "rewound" && t.rewind(), e;
		});
		for (let e of r.events) t.accept(e);
		return r;
	}
	async poll() {
		let { thread: e, onState: t } = this.options;
		this.polling = !0, t("connected"), e.up();
		for (let e = 0; this.polling && !this.ended;) {
			try {
				await this.fetch(20), e = 0;
			} catch (n) {
				if (this.refusedForGood(n)) return;
				e += 1, t("reconnecting"), await pr(fr(e));
			}
			e === 0 && this.polling && t("connected");
		}
	}
	async post(e) {
		let { thread: t, token: n } = this.options, { op: r, id: i, ...a } = e, o = r === "typing" ? a : {
			id: i,
			...a
		};
		try {
			let e = await G("POST", `${this.path}/${di[r]}`, {
				token: n,
				body: o
			});
			i && t.answered({
				...e,
				id: i
			});
		} catch (e) {
			if (!i || !(e instanceof W)) return;
			let { status: n, code: r, message: a, retry: o } = e;
			t.refused({
				...e.refusal,
				id: i,
				status: n,
				code: r,
				detail: a,
				retry_ms: o
			});
		}
	}
};
// src/link/store.ts
function pi() {
	let e = new Map();
	return {
		getItem: (t) => e.get(t) ?? null,
		setItem: (t, n) => void e.set(t, n),
		removeItem: (t) => void e.delete(t),
		key: (t) => [...e.keys()][t] ?? null,
		get length() {
			return e.size;
		}
	};
}
var mi = class {
	constructor(e, t) {
		U(this, "prefix", void 0), U(this, "area", void 0), this.prefix = t;
		let n;
		try {
			(n = window[e]).getItem("probe");
		} catch {
			n = pi();
		}
		this.area = n;
	}
	get(e) {
		try {
			return JSON.parse(this.area.getItem(this.prefix + e) ?? "null");
		} catch {
			return null;
		}
	}
	set(e, t) {
		try {
			this.area.setItem(this.prefix + e, JSON.stringify(t));
		} catch {}
	}
	remove(e) {
		this.area.removeItem(this.prefix + e);
	}
	keys(e) {
		return Array.from({ length: this.area.length }, (e, t) => this.area.key(t) ?? "").filter((t) => t.startsWith(this.prefix + e)).map((e) => e.slice(this.prefix.length));
	}
}, hi = (e) => `#${e.map((e) => Math.round(e).toString(16).padStart(2, "0")).join("")}`;
function gi(e) {
	let [t, n, r] = e.map((e) => {
		let t = e / 255;
		return t <= .04045 ? t / 12.92 : ((t + .055) / 1.055) ** 2.4;
	});
	return .2126 * t + .7152 * n + .0722 * r;
}
function _i(e, t) {
	let [n, r] = [gi(e), gi(t)].sort((e, t) => t - e);
	return (n + .05) / (r + .05);
}
var ea = [
	255,
	255,
	255
], ta = [
	0,
	0,
	0
], na = (e, t, n) => e.map((e, r) => e + ((t[r] ?? 0) - e) * n);
function ra(e, t) {
	let n = gi(t) > .4 ? ta : ea;
	for (let r = 0; r < 1; r += .04) {
		let i = na(e, n, r);
		if (_i(i, t) >= 4.6) return i;
	}
	return n;
}
function ia(e, t) {
	let n = function(e) {
		let t = /^#?([0-9a-f]{3}|[0-9a-f]{6})$/i.exec(e.trim())?.[1], n = t?.match(t.length === 3 ? /./g : /../g);
		return n ? n.map((e) => Number.parseInt(e.repeat(3 - e.length), 16)) : null;
	}(e);
	if (!n) return null;
	let r = t ? [
		31,
		41,
		44
	] : ea, i = ra(n, r), a = ra(n, ea), o = _i(i, ea) >= 4.5 ? ea : ta;
	return {
		"--accent": hi(i),
		"--on-accent": hi(o),
		"--call": hi(a),
		"--on-call": hi(ea),
		"--mine": hi(na(n, r, .84))
	};
}
// src/words/customer/en.ts
var aa = {
	"talk.messages": "Messages",
	"talk.pending": "Unsent messages",
	"talk.you": "You",
	"talk.someone": "Someone",
	"talk.earlier": "Show earlier messages",
	"talk.new": "New",
	"talk.typing": "{name} is typing",
	"talk.sent": "Sent",
	"talk.read": "Read",
	"talk.sending": "Sending…",
	"talk.takeBack": "Edit",
	"talk.throwAway": "Discard",
	"talk.joined": "{name} joined the chat",
	"talk.left": "{name} left the chat",
	"talk.away": "{name} is away",
	"talk.back": "{name} is back",
	"talk.renamed": "Name changed to {name}",
	"talk.shared": "{name} shared a link",
	"talk.file": "{name} sent the file {file}",
	"talk.ended": "The chat has ended",
	"talk.endedEmpty": "The chat has ended because everyone left",
	"talk.endedWait": "The chat has ended because no agent was available",
	"talk.endedIdle": "The chat has ended due to inactivity",
	"write.label": "Message",
	"write.hint": "Type a message",
	"write.send": "Send",
	"file.send": "Send a file",
	"file.pending": "Uploads in progress",
	"file.progress": "Upload progress of {file}",
	"file.sent": "{sent} of {all}",
	"file.cancel": "Cancel upload of {file}",
	"file.again": "Retry",
	"file.open": "Open {file}",
	"file.save": "Download",
	"file.remove": "Delete {file}",
	"file.sure": "Delete for everyone?",
	"file.gone": "{file} was deleted",
	"file.trouble": "This file cannot be opened right now.",
	"form.hello": "How can we help?",
	"form.question": "Your question",
	"form.name": "Your name",
	"form.optional": "optional",
	"form.choose": "Select an option",
	"form.missing": "This field is required",
	"form.email": "Enter a valid email address",
	"form.start": "Start chat",
	"form.closed": "We are currently closed",
	"form.opens": "We open again on {day} at {time}",
	"form.opensToday": "We open again today at {time}",
	"line.connecting": "Connecting…",
	"line.connected": "Connected",
	"line.reconnecting": "Connection lost. Your messages will be sent when it is restored.",
	"line.ended": "Ended",
	"line.here": "online",
	"wait.place": "You are number {count} in the queue",
	"wait.moment": "One moment, please",
	"wait.more": "You keep your position if you close this page. You can add details while you wait.",
	"idle.left": {
		one: "Are you still there? This chat will close in {count} second unless you reply.",
		other: "Are you still there? This chat will close in {count} seconds unless you reply."
	},
	"idle.over": "This chat is closing.",
	"menu.open": "Menu",
	"menu.close": "Close",
	"menu.save": "Download transcript",
	"menu.sound": "Sound",
	"menu.end": "End chat",
	"menu.new": "Start a new chat",
	"peek.open": "Open chat",
	"copy.title": "Chat transcript, {day}",
	"refused.tooLong": "This message is too long. Shorten it and try again.",
	"refused.text": "This text contains characters that cannot be sent. Edit it and try again.",
	"refused.ended": "Not sent because the chat has ended.",
	"refused.gone": "This chat is no longer available. Please start a new one.",
	"refused.busy": "Too many requests. Please wait a moment and try again.",
	"refused.service": "Chat is not available here. Please contact us another way.",
	"refused.signIn": "Please sign in on this website first, then open the chat again.",
	"refused.invitation": "This invitation has expired or was already used. Please ask for a new one.",
	"refused.fileLarge": "This file is too large. The maximum size is {size}.",
	"refused.fileFull": "Not sent because this chat has reached its file limit.",
	"refused.fileType": "This file type is not allowed.",
	"refused.fileHarmful": "This file was blocked by the virus scanner.",
	"refused.fileEarly": "You can send files once an agent has joined.",
	"refused.files": "File uploads are not available in this chat.",
	"refused.other": "Something went wrong. Please try again."
}, K = R("en"), oa = [
	"ar",
	"fa",
	"he",
	"ur"
], sa = [], ca = (e) => `⁨${e}⁩`;
function la(e, t, { count: n = 0 }) {
	return e[new Intl.PluralRules(t).select(Number(n))] ?? e.other;
}
function ua(e, t) {
	for (let n of e) {
		let e = n.toLowerCase().split(/[-_]/)[0] ?? "";
		if (t.includes(e)) return e;
	}
	return "en";
}
// \0vite/preload-helper.js
var da = (function() {
	let e = typeof document < "u" && document.createElement("link").relList;
	return e && e.supports && e.supports("modulepreload") ? "modulepreload" : "preload";
})(), fa = function(e, t) {
	return new URL(e, t).href;
}, pa = {}, ma = {}, ha = function(e) {
	return e.pathname.endsWith(".css");
}, ga = function(e, t, n) {
	if (t in e) return e[t];
	let r = n();
	if (!r) {
		e[t] = void 0;
		return;
	}
	let i = r.then(() => {
		e[t] = void 0;
	}, (n) => {
		throw delete e[t], n;
	});
	return e[t] = i, i;
}, q = function(e, t, n) {
	let r = Promise.resolve();
	if (t && t.length > 0) {
		let e, i = document.querySelector("meta[property=csp-nonce]"), a = i?.nonce || i?.getAttribute("nonce");
		r = function(e) {
			return Promise.all(e.map((e) => Promise.resolve(e).then((e) => ({
				status: "fulfilled",
				value: e
			}), (e) => ({
				status: "rejected",
				reason: e
			}))));
		}(t.map((t) => {
			var r;
			t = fa(t, n);
			let i = (r = t, import.meta.resolve ? new URL(import.meta.resolve(r)) : new URL(r, import.meta.url)), o = ha(i);
			return ga(pa, i.href, () => {
				if (e === void 0) {
					e = {
						all: new Set(),
						styles: new Set()
					};
					let t = document.getElementsByTagName("link");
					for (let n = t.length - 1; n >= 0; n--) {
						let r = t[n];
						e.all.add(r.href), r.rel === "stylesheet" && e.styles.add(r.href);
					}
				}
				let t = o ? e.styles : e.all, n = o ? ma[i.href] : void 0;
				if (!n && t.has(i.href)) return;
				let r = document.createElement("link");
				if (r.rel = o ? "stylesheet" : da, o || (r.as = "script"), r.crossOrigin = "", r.href = i.href, a && r.setAttribute("nonce", a), n && delete ma[i.href], n?.isConnected ? n.replaceWith(r) : document.head.appendChild(r), o) return new Promise((e, t) => {
					let n = (a) => {
						r.removeEventListener("load", n), r.removeEventListener("error", n), a.type === "error" ? (ma[i.href] = r, t(Error(`Unable to preload CSS for ${i}`))) : e(a);
					};
					r.addEventListener("load", n), r.addEventListener("error", n);
				});
			});
		}).filter((e) => e !== void 0));
	}
	function i(e) {
		let t = new Event("vite:preloadError", { cancelable: !0 });
		if (t.payload = e, window.dispatchEvent(t), !t.defaultPrevented) throw e;
	}
	return r.then((t) => {
		for (let e of t || []) e.status === "rejected" && i(e.reason);
		return e().catch(i);
	});
}, _a = {
	ar: () => q(() => import("./customer-ar.js"), [], import.meta.url),
	de: () => q(() => import("./customer-de.js"), [], import.meta.url),
	es: () => q(() => import("./customer-es.js"), [], import.meta.url),
	fr: () => q(() => import("./customer-fr.js"), [], import.meta.url),
	it: () => q(() => import("./customer-it.js"), [], import.meta.url),
	ja: () => q(() => import("./customer-ja.js"), [], import.meta.url),
	nl: () => q(() => import("./customer-nl.js"), [], import.meta.url),
	pl: () => q(() => import("./customer-pl.js"), [], import.meta.url),
	pt: () => q(() => import("./customer-pt.js"), [], import.meta.url),
	tr: () => q(() => import("./customer-tr.js"), [], import.meta.url),
	zh: () => q(() => import("./customer-zh.js"), [], import.meta.url)
}, eo = ["en", ...Object.keys(_a)], J = function(e, t = {}) {
	let n = R({
		code: "en",
		texts: e
	});
	return sa.push(async (r) => {
		let i = t[r];
		n.value = i ? {
			code: r,
			texts: (await i()).default
		} : {
			code: "en",
			texts: e
		};
	}), (t, r = {}) => {
		let { code: i, texts: a } = n.value, o = a[t] ?? e[t];
		return function(e, t, n) {
			return e.replace(/\{(\w+)\}/g, (e, r) => {
				let i = t[r];
				return typeof i == "number" ? new Intl.NumberFormat(n).format(i) : i ?? e;
			});
		}(typeof o == "object" ? la(o, i, r) : String(o), r, i);
	};
}(aa, _a), to = [
	"byte",
	"kilobyte",
	"megabyte",
	"gigabyte"
];
function no(e) {
	let t = e < 1e3 ? 0 : Math.min(3, Math.floor(Math.log2(e) / 10) || 1), n = e / 1024 ** t, r = {
		style: "unit",
		unit: to[t] ?? "byte",
		unitDisplay: "short",
		maximumFractionDigits: +(n < 10)
	};
	return new Intl.NumberFormat(K.value, r).format(n);
}
// src/words/refused.ts
var ro = {
	too_large: "refused.tooLong",
	malformed_field: "refused.text",
	session_closed: "refused.ended",
	session_stopped: "refused.ended",
	not_in_session: "refused.gone",
	wrong_session: "refused.gone",
	no_session: "refused.gone",
	token_missing: "refused.gone",
	token_bad: "refused.gone",
	token_expired: "refused.gone",
	too_fast: "refused.busy",
	too_many: "refused.busy",
	too_many_sessions: "refused.busy",
	no_service: "refused.service",
	identity_required: "refused.signIn",
	identity_bad: "refused.signIn",
	file_too_large: "refused.fileLarge",
	files_full: "refused.fileFull",
	too_many_files: "refused.fileFull",
	file_type: "refused.fileType",
	file_harmful: "refused.fileHarmful",
	no_agent_yet: "refused.fileEarly",
	files_off: "refused.files",
	no_file_store: "refused.files"
}, io = ({ code: e = "", limit: t = 0 }) => J(ro[e] ?? "refused.other", { size: no(t) }), ao = new Map();
function oo(e, t) {
	let n = `${K.value} ${e}`, r = ao.get(n);
	if (r) return r;
	let i = new Intl.DateTimeFormat(K.value, t);
	return ao.set(n, i), i;
}
var Y = (e) => oo("time", {
	hour: "numeric",
	minute: "2-digit"
}).format(new Date(e)), so = (e) => oo("full", {
	dateStyle: "full",
	timeStyle: "short"
}).format(new Date(e));
function co(e, t) {
	let n = (e) => new Date(e).setHours(12, 0, 0, 0);
	return Math.round((n(t) - n(e)) / 864e5);
}
function lo(e, t = Date.now()) {
	let n = co(e, t);
	if (n === 0 || n === 1) {
		let e = new Intl.RelativeTimeFormat(K.value, { numeric: "auto" }).format(-n, "day");
		return e.charAt(0).toLocaleUpperCase(K.value) + e.slice(1);
	}
	let r = new Date(e).getFullYear() === new Date(t).getFullYear(), i = {
		weekday: "long",
		day: "numeric",
		month: "long"
	};
	return oo(r ? "day" : "year", r ? i : {
		...i,
		year: "numeric"
	}).format(new Date(e));
}
// src/chat/asked.ts
var uo = new URLSearchParams(location.search), fo = new URLSearchParams(location.hash.slice(1)), po = fo.get("invitation"), mo = fo.get("session"), X = {
	service: uo.get("service") || "support",
	title: uo.get("title") ?? "",
	language: uo.get("language") ?? "",
	accent: uo.get("accent") ?? "",
	theme: uo.get("theme") ?? "",
	invited: po && mo ? {
		invitation: po,
		session: mo
	} : null
}, ho = window.parent !== window, go = Symbol.for("pv"), _o = 0;
function Z(t, n, r, i, a, o) {
	n ||= {};
	var s, c, l = n;
	if ("ref" in l && typeof t != "function") for (c in l = {}, n) c == "ref" ? s = n[c] : l[c] = n[c];
	var u = {
		type: t,
		props: l,
		key: r,
		ref: s,
		__k: null,
		__: null,
		__b: 0,
		__e: null,
		__c: null,
		constructor: go,
		__v: --_o,
		__i: -1,
		__u: 0
	};
	return (a || o) && (u.__source = a, u.__self = o), e.vnode && e.vnode(u), u;
}
// src/look/icons.tsx
var Q = (e) => ({ size: t, turn: n, class: r }) => Z("svg", {
	class: `icon ${t ?? ""} ${n ? "turn" : ""} ${r ?? ""}`,
	viewBox: "0 0 16 16",
	"aria-hidden": "true",
	children: e()
}), es = Q(() => Z("path", { d: "M4.5 6.3 8 9.8l3.5-3.5" })), ts = Q(() => Z("path", {
	d: "M3.5 8h0M8 8h0M12.5 8h0",
	"stroke-width": "2"
})), ns = Q(() => Z("path", { d: "M3.3 8.6l3 3 6.4-7.2" })), rs = Q(() => Z("path", { d: "M6.3 4.2A6.5 6.5 0 0 1 8 4c3.9 0 6.2 4 6.2 4a11 11 0 0 1-1.7 2.1M4 5.3A10.5 10.5 0 0 0 1.8 8S4.1 12 8 12c1 0 1.9-.3 2.7-.6M2.5 2.5l11 11" })), is = Q(() => Z("path", { d: "M1.3 8.6l3 3L10.5 4.4M7.6 10.9l.7.7L14.7 4.4" })), as = Q(() => Z(x, { children: [Z("circle", {
	cx: "8",
	cy: "8",
	r: "5.8"
}), Z("path", { d: "M8 4.8V8l2.2 1.4" })] })), os = Q(() => Z("path", { d: "M6.3 4.5 9.8 8l-3.5 3.5" })), ss = Q(() => Z("path", { d: "M13 7.5 8 12.6a3 3 0 0 1-4.3-4.3l5.3-5.2a2 2 0 0 1 2.9 2.9L6.7 11a1 1 0 0 1-1.4-1.4L9.8 5" })), cs = Q(() => Z(x, { children: [Z("circle", {
	cx: "8",
	cy: "8",
	r: "5.8"
}), Z("path", { d: "M2.2 8h11.6M8 2.2c3.2 3.4 3.2 8.2 0 11.6M8 2.2c-3.2 3.4-3.2 8.2 0 11.6" })] })), ls = Q(() => Z("path", { d: "M8 2.5v7M5 6.8l3 3 3-3M3 13h10" })), us = Q(() => Z("path", { d: "M4 4l8 8M12 4l-8 8" })), ds = Q(() => Z("path", { d: "M4 2.8h8A2.2 2.2 0 0 1 14.2 5v4.3a2.2 2.2 0 0 1-2.2 2.2H8.2L4.8 14v-2.5H4a2.2 2.2 0 0 1-2.2-2.2V5A2.2 2.2 0 0 1 4 2.8z" })), fs = Q(() => Z("path", { d: "M8 13V3.5M4 7.5l4-4 4 4" })), ps = Q(() => Z(x, { children: [Z("rect", {
	x: "3",
	y: "5.5",
	width: "10",
	height: "7.5",
	rx: "2"
}), Z("path", { d: "M8 5.5V2.8M6 9.2h0M10 9.2h0" })] })), ms = Q(() => Z("path", { d: "M4 2h5l3.5 3.5V14H4zM9 2v3.5h3.5" })), hs = Q(() => Z("path", { d: "M4 11V7.5a4 4 0 0 1 8 0V11l1 1.5H3zM7 14.5h2" }));
// src/look/index.tsx
function $({ main: e, bare: t, low: n, icon: r, only: i, children: a, class: o, ...s }) {
	let c = [
		e && "main",
		t && "bare",
		n && "low",
		i && "only",
		o
	].filter(Boolean).join(" "), l = i ? {
		"aria-label": i,
		title: i
	} : {};
	return Z("button", {
		type: "button",
		class: `button ${c}`,
		...l,
		...s,
		children: [r && Z(r, {}), a]
	});
}
function gs({ label: e, hint: t, trouble: n, lines: r, choices: i, none: a, id: o, class: s, ...c }) {
	let l = at(), u = o ?? l, d = n ? `${u}-trouble` : void 0, f = {
		id: u,
		class: `field ${s ?? ""}`,
		"aria-describedby": d,
		"aria-invalid": n ? !0 : void 0
	};
	return Z("div", {
		class: "labelled",
		children: [
			Z("label", {
				class: "label",
				for: u,
				children: [
					e,
					" ",
					t && Z("span", {
						class: "soft",
						children: t
					})
				]
			}),
			i ? Z("select", {
				...f,
				...c,
				children: [a !== void 0 && Z("option", {
					value: "",
					children: a
				}), i.map((e) => Z("option", {
					value: e.value,
					children: e.label
				}, e.value))]
			}) : r ? Z("textarea", {
				rows: r,
				dir: "auto",
				...f,
				...c
			}) : Z("input", {
				dir: "auto",
				...f,
				...c
			}),
			n && Z("p", {
				class: "trouble",
				id: d,
				children: n
			})
		]
	});
}
function _s({ name: e, ours: t, icon: n, class: r }) {
	let i = [...(e ?? "").trim()][0]?.toLocaleUpperCase();
	return Z("span", {
		class: `face ${t ? "ours" : ""} ${r ?? ""}`,
		"aria-hidden": "true",
		children: n ? Z(n, {}) : i
	});
}
// src/talk/composer/typing.ts
var ec = 1e3, tc = 5e3, nc = class {
	constructor(e) {
		U(this, "tell", void 0), U(this, "last", -1e3), U(this, "isOn", !1), U(this, "off", void 0), U(this, "later", void 0), this.tell = e;
	}
	typed(e) {
		if (!e) return this.stop();
		clearTimeout(this.off), clearTimeout(this.later), this.off = setTimeout(() => this.stop(), tc), this.later = setTimeout(() => this.say(e), Math.max(0, this.last + ec - performance.now()));
	}
	stop() {
		clearTimeout(this.off), clearTimeout(this.later), this.isOn && (this.isOn = !1, this.last = -1e3, this.tell(!1, ""));
	}
	say(e) {
		this.isOn = !0, this.last = performance.now(), this.tell(!0, e);
	}
}, rc = typeof CSS < "u" && CSS.supports?.("field-sizing", "content");
function ic(e) {
	let { draft: t, onSend: n, onTyping: r, onKey: i, before: a, after: o, focus: s } = e, c = P(null), l = P(r);
	l.current = r;
	let u = it(() => new nc((e, t) => l.current?.(e, t)), []), d = t.value;
	rt(() => {
		let { current: e } = c;
		e && (e.value !== d && (e.value = d), rc || (e.style.height = "auto", e.style.height = `${e.scrollHeight}px`));
	}, [d]), N(() => (s && !document.activeElement?.closest("[popover]") && c.current?.focus(), () => u.stop()), []);
	let f = () => {
		let e = c.current?.value.trimEnd() ?? "";
		e.trim() && (t.value = "", u.stop(), n(e), c.current?.focus());
	};
	return Z("form", {
		id: e.formId,
		class: `composer ${e.class ?? ""}`,
		onSubmit: (e) => {
			e.preventDefault(), f();
		},
		children: [
			a,
			Z("textarea", {
				ref: c,
				id: e.id,
				name: e.name ?? "text",
				rows: 1,
				dir: "auto",
				"aria-label": e.label ?? J("write.label"),
				placeholder: e.hint ?? J("write.hint"),
				enterkeyhint: "send",
				...e.list ? {
					"aria-autocomplete": "list",
					"aria-controls": e.list.id,
					"aria-activedescendant": e.list.row
				} : {},
				onInput: ({ currentTarget: e }) => {
					t.value = e.value, u.typed(e.value);
				},
				onKeyDown: (e) => {
					i?.(e) || e.key !== "Enter" || e.shiftKey || e.isComposing || e.keyCode === 229 || (e.preventDefault(), f());
				}
			}),
			o ?? Z($, {
				type: "submit",
				main: !0,
				only: J("write.send"),
				icon: fs,
				class: "send"
			})
		]
	});
}
// src/talk/composer/draft.ts
var ac = new Map(), oc = new mi("sessionStorage", "holdfast.tab.");
function sc(e, t) {
	let n = e.prefix + t, r = ac.get(n);
	if (r) return r;
	let i = R(oc.get(n) ?? e.get(t) ?? "");
	return B(() => {
		oc.set(n, i.value), i.value ? e.set(t, i.value) : e.remove(t);
	}), ac.set(n, i), i;
}
// src/talk/content/answers.ts
function cc({ type: e, items: t }) {
	return (e === "cards" ? t.flatMap(({ actions: e = [] }) => e.filter(({ url: e }) => !e)) : t).map(({ id: e = "", title: t = "" }) => ({
		id: e,
		title: t
	}));
}
function lc(e, { picked: t = [], values: n = {} }) {
	let r = cc(e).filter(({ id: e }) => t.includes(e)), i = e.items.filter(({ id: e }) => e && n[e]);
	return [...r.length ? [r.map(({ title: e }) => e).join(", ")] : [], ...i.map(({ id: e = "", title: t = "" }) => `${t}: ${n[e]}`)].join("\n");
}
function uc(e, { items: t }) {
	let n = new Set(t.map(({ title: e }) => e?.trim().toLowerCase()).filter(Boolean)), r = e.split("\n"), i = (e) => {
		let t = e.trim().toLowerCase();
		return !t || n.has(t) || n.has(t.replace(/^(\d+|[-*•])[.):]?\s*/, ""));
	}, a = r.findLastIndex((e) => !i(e));
	return a < 0 ? e : r.slice(0, a + 1).join("\n");
}
function dc(e, t) {
	let n = [];
	for (let r of e) {
		let e = t(r), i = n.at(-1);
		i?.[0] === e ? i[1].push(r) : n.push([e, [r]]);
	}
	return n;
}
// src/talk/text/links.ts
var fc = String.raw`(?:https?://|www\.)[\p{L}\p{M}\p{N}!#-;=?-_{-~]+`, pc = String.raw`\p{sc=Latin}\d`, mc = `[${pc}-]{1,63}`, hc = String.raw`[${pc}][${pc}._%+'-]{0,63}@(?:${mc}\.){1,8}\p{sc=Latin}{2,24}`, gc = RegExp(`(${fc})|${hc}`, "giu"), _c = String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}]`, el = new RegExp(String.raw`[a-z\d]/?を|[a-z\d][.,:;!?)]?${_c}`, "iu"), tl = 200, nl = {
	")": "(",
	"]": "[",
	"}": "{"
};
function rl(e) {
	let t = el.exec(e), n = t ? t.index + t[0].replace(/[^!-~]+$/, "").length : e.length, r = e.search(/[,;|](?:https?:\/\/|www\.)/i);
	r >= 0 && (n = Math.min(n, r));
	let i = [];
	for (let t = 0; t < n; t += 1) {
		let r = e.charAt(t);
		"([{".includes(r) ? i.push({
			bracket: r,
			at: t
		}) : nl[r] && i.pop()?.bracket !== nl[r] && (n = t);
	}
	for (n = Math.min(n, i[0]?.at ?? n); n > 0 && ".,:;!?'*".includes(e.charAt(n - 1));) --n;
	return e.slice(0, n);
}
function il(e) {
	try {
		let t = new URL(/^www\./i.test(e) ? `https://${e}` : e);
		return [
			"http:",
			"https:",
			"mailto:"
		].includes(t.protocol) && !t.username && !t.password ? t.href : null;
	} catch {
		return null;
	}
}
var al = /(?:[\p{L}\p{M}\p{N}-]{1,63}\.){1,8}\p{L}[\p{L}\p{M}\p{N}-]{1,62}|\d{1,3}(?:\.\d{1,3}){3}/gu, ol = /^[^.]+\.(?:pdf|docx?|xlsx?|pptx?|csv|txt|html?|php|json|js|png|jpe?g|gif)$/, sl = (e) => new URL(il(e) ?? "about:blank").hostname.replace(/^www\./, "");
function cl(e, t) {
	let { protocol: n, pathname: r } = new URL(t), i = n === "mailto:", a = e.normalize("NFKC").replace(/\p{Cf}/gu, "").toLowerCase(), o = r.toLowerCase();
	if (i && a.match(new RegExp(hc, "gu"))?.some((e) => e !== o)) return !0;
	let s = sl(i ? `https://${o.split("@").at(-1)}` : t);
	return !i && ll(a).some((e) => typeof e != "string" && sl(e.href) !== s) ? !0 : ((i ? a.replaceAll(o, " ") : a).replace(/(\.\p{L}{2,24})\/\S*/gu, "$1").match(al) ?? []).some((e) => !ol.test(e) && !`.${s}`.endsWith(`.${sl(`https://${e}`)}`));
}
function ll(e) {
	let t = [], n = 0;
	gc.lastIndex = 0;
	for (let r = 0; r < tl; r += 1) {
		let r = gc.exec(e);
		if (!r) break;
		let i = r[1] ? rl(r[1]) : r[0], a = /^www/i.test(r[1] ?? "") && (/\w/.test(e.charAt(r.index - 1)) || !/\..+\../.test(i)) ? null : il(r[1] ? i : `mailto:${i.replaceAll("%", "%25")}`);
		a && (t.push(e.slice(n, r.index), {
			text: i,
			href: a
		}), n = r.index + i.length, gc.lastIndex = n);
	}
	return [...t, e.slice(n)].filter(Boolean);
}
// src/talk/text/Text.tsx
var ul = R(null), dl = 8, fl;
async function pl() {
	for (let e = 0; e < dl && !ul.peek(); e += 1) {
		let t = new URL(`assets/markdown.js${e ? `?retry=${Date.now()}` : ""}`, ur).href;
		try {
			ul.value = await import(t);
		} catch {
			await pr(fr(e));
		}
	}
	fl = void 0;
}
function ml({ href: e, dir: t, children: n }) {
	return Z("a", {
		href: e,
		title: e,
		dir: t,
		target: "_blank",
		rel: "noopener noreferrer nofollow",
		children: n
	});
}
function hl({ text: e }) {
	return Z(x, { children: it(() => ll(e), [e]).map((e, t) => typeof e == "string" ? e : Z(ml, {
		href: e.href,
		dir: "ltr",
		children: e.text
	}, t)) });
}
function gl(e, t = !1) {
	if (typeof e == "string") return t ? e : Z(hl, { text: e });
	let { tag: n, children: r, value: i } = e, a = n === "a" && !t ? il(e.href ?? "") : null;
	if (n === "hr") return Z("hr", {});
	if (a && cl(eu(e), a)) {
		let t = Z(ml, {
			href: a,
			dir: "ltr",
			children: a.replace(/^mailto:/, "")
		});
		return [
			eu(e),
			" (",
			t,
			")"
		];
	}
	let o = r.map((e) => gl(e, t || a !== null));
	return a ? Z(ml, {
		href: a,
		children: o
	}) : n === "a" ? t || !e.href || e.href === eu(e) ? o : [o, ` (${e.href})`] : y(n, n === "code" || n === "pre" ? { dir: "ltr" } : { value: i }, o);
}
function _l({ text: e, markdown: t }) {
	let n = t ? ul.value?.parse : void 0;
	return Z("div", {
		class: "text",
		dir: "auto",
		children: it(() => n?.(e)?.map((e) => gl(e)) ?? Z(hl, { text: e }), [e, n])
	});
}
var eu = (e) => typeof e == "string" ? e : e.children.map(eu).join("") + ([
	"p",
	"li",
	"pre"
].includes(e.tag) ? " " : ""), tu = (e) => ul.value?.parse(e)?.map(eu).join("").trim() ?? e;
// src/talk/content/Choices.tsx
function nu({ content: e, given: t, pick: n }) {
	let { type: r, items: i, multiple: a, button: o } = e, s = dc(i, ({ section: e = "" }) => e), c = (e) => s.map(([t, n]) => Z("div", {
		class: `picks ${r}`,
		...t ? {
			role: "group",
			"aria-label": t
		} : {},
		children: [t && Z("b", {
			class: "section",
			children: t
		}), n.map(e)]
	}, t));
	return n ? a ? Z("form", {
		class: "rich",
		onSubmit: (e) => {
			e.preventDefault();
			let t = new FormData(e.currentTarget).getAll("picked").map(String);
			t.length && au(() => n({ picked: t }))(e);
		},
		children: [c((e) => Z("label", {
			class: "reply",
			children: [Z("input", {
				type: "checkbox",
				name: "picked",
				value: e.id
			}), Z(ru, { item: e })]
		}, e.id)), Z($, {
			type: "submit",
			main: !0,
			children: o || J("write.send")
		})]
	}) : Z("div", {
		class: "rich",
		children: c((e) => Z("button", {
			type: "button",
			class: "reply",
			onClick: au(() => n({ picked: [e.id ?? ""] })),
			children: [Z(ru, { item: e }), Z(os, { turn: !0 })]
		}, e.id))
	}) : Z(x, { children: c((e) => Z(iu, {
		item: e,
		isPicked: !!t?.picked?.includes(e.id ?? "")
	}, e.id)) });
}
var ru = ({ item: { title: e, text: t } }) => Z("span", {
	class: "grow",
	dir: "auto",
	children: [Z("b", { children: e }), t && Z("span", {
		class: "soft",
		children: t
	})]
});
function iu({ item: e, isPicked: t }) {
	return Z("span", {
		class: `reply ${t ? "picked" : ""}`,
		dir: "auto",
		title: e.text,
		children: [t && Z(ns, { size: "small" }), e.title]
	});
}
var au = (e) => ({ currentTarget: t }) => {
	let n = t instanceof Element ? t.closest(".roll") : null;
	e(), n?.focus({ preventScroll: !0 });
};
// src/talk/content/Links.tsx
function ou({ content: e, pictures: t }) {
	return Z("div", {
		class: "rich",
		children: e.items.map(({ title: n, text: r, image: i, url: a, file: o }, s) => Z("div", {
			class: "slide",
			children: [
				t && Z(uu, { url: i ?? (e.type === "media" ? a : void 0) }),
				a ? Z(lu, {
					url: a,
					title: n || cu(a)
				}) : Z(su, {
					title: n,
					file: o
				}),
				r && Z("span", {
					class: "soft",
					dir: "auto",
					children: Z(hl, { text: r })
				})
			]
		}, s))
	});
}
var su = ({ title: e, file: t }) => Z("span", {
	class: "row",
	"data-file": t,
	children: [Z(ms, {}), Z("b", {
		dir: "auto",
		children: e
	})]
}), cu = (e) => {
	let t = il(e);
	return t ? new URL(t).host : e;
};
function lu({ url: e, title: t }) {
	return /^https:\/\//i.test(e) ? Z("a", {
		class: "reply",
		href: e,
		target: "_blank",
		rel: "noopener noreferrer nofollow",
		title: e,
		children: [
			Z(cs, { size: "small" }),
			Z("span", {
				class: "grow",
				dir: "auto",
				children: t
			}),
			Z(os, { turn: !0 })
		]
	}) : Z("span", {
		dir: "auto",
		children: t
	});
}
function uu({ url: e }) {
	return !e || !/^https:\/\//i.test(e) ? null : Z("img", {
		src: e,
		alt: "",
		loading: "lazy",
		referrerpolicy: "no-referrer",
		onError: ({ currentTarget: e }) => {
			e.hidden = !0;
		}
	});
}
// src/talk/content/Fields.tsx
var du = {
	email: "email",
	phone: "tel",
	date: "date"
}, fu = {
	email: "email",
	phone: "tel"
}, pu = ({ at: e = "", minutes: t }) => t ? `${Y(e)} – ${Y(Date.parse(e) + t * 6e4)}` : Y(e), mu = {
	quick_replies: nu,
	list: nu,
	time: function({ content: e, given: t, pick: n }) {
		return Z("div", {
			class: "rich",
			children: dc(e.items, ({ at: e = "" }) => lo(e)).map(([e, r]) => Z("div", {
				class: "picks times",
				role: "group",
				"aria-label": e,
				children: [Z("b", {
					class: "section",
					children: e
				}), r.map((e) => n ? Z("button", {
					type: "button",
					class: "reply",
					title: so(e.at ?? ""),
					onClick: au(() => n({ picked: [e.id ?? ""] })),
					children: pu(e)
				}, e.id) : Z(iu, {
					item: { title: pu(e) },
					isPicked: !!t?.picked?.includes(e.id ?? "")
				}, e.id))]
			}, e))
		});
	},
	cards: 
	// src/talk/content/Cards.tsx
	function({ content: e, given: t, pick: n, pictures: r }) {
		return Z("ul", {
			class: "deck",
			children: e.items.map(({ title: e, text: i, image: a, actions: o = [] }, s) => Z("li", {
				class: "slide",
				children: [
					r && Z(uu, { url: a }),
					Z("b", {
						dir: "auto",
						children: e
					}),
					i && Z("span", {
						class: "soft",
						dir: "auto",
						children: Z(hl, { text: i })
					}),
					o.map(({ id: e = "", title: r, url: i }) => i ? Z(lu, {
						url: i,
						title: r
					}, r) : n ? Z("button", {
						type: "button",
						class: "reply",
						onClick: au(() => n({ picked: [e] })),
						children: r
					}, e) : Z(iu, {
						item: { title: r },
						isPicked: !!t?.picked?.includes(e)
					}, e))
				]
			}, s))
		});
	},
	form: function({ content: e, given: t, pick: n }) {
		let { items: r, button: i } = e;
		return n ? Z("form", {
			class: "rich slide",
			onSubmit: (e) => {
				e.preventDefault();
				let t = [...new FormData(e.currentTarget)].map(([e, t]) => [e, String(t).trim()]), r = Object.fromEntries(t.filter(([, e]) => e));
				Object.keys(r).length && au(() => n({ values: r }))(e);
			},
			children: [r.map(({ id: e = "", title: t, text: n, input: r = "text", required: i = !1, choices: a }) => Z(gs, {
				name: e,
				label: t,
				hint: n ?? (i ? void 0 : J("form.optional")),
				required: i,
				type: du[r] ?? "text",
				inputMode: r === "number" ? "decimal" : void 0,
				autocomplete: fu[r] ?? "on",
				choices: r === "choice" ? a?.map((e) => ({
					value: e,
					label: e
				})) : void 0,
				none: J("form.choose")
			}, e)), Z($, {
				type: "submit",
				main: !0,
				children: i || J("write.send")
			})]
		}) : Z("dl", {
			class: "filled",
			children: r.map(({ id: e = "", title: n }) => Z("div", { children: [Z("dt", {
				dir: "auto",
				children: n
			}), Z("dd", {
				dir: "auto",
				children: t?.values?.[e] ?? "…"
			})] }, e))
		});
	},
	link: ou,
	media: ou
};
function hu({ content: e, given: t, pick: n, pictures: r = !1 }) {
	let i = mu[e.type];
	return i ? Z(i, {
		content: e,
		given: t,
		pick: n,
		pictures: r
	}) : null;
}
function gu({ event: e, talk: t, customer: n }) {
	let { content: r, seq: i } = e;
	if (!r) return null;
	let a = t.outbox.value.find(({ frame: e, state: t }) => e.answer?.to === i && t !== "refused"), o = t.answers.value.get(i) ?? a?.frame.answer;
	if (!n) return Z(hu, {
		content: r,
		given: o
	});
	let s = n === "over" || !!o || r.type === "quick_replies" && t.hasSpokenSince(i);
	return s && ![
		"cards",
		"link",
		"media"
	].includes(r.type) ? null : Z(hu, {
		content: r,
		given: o,
		pick: s ? void 0 : (e) => n(lc(r, e), {
			to: i,
			...e
		}),
		pictures: !0
	});
}
// src/talk/files/Attach.tsx
function _u({ talk: e, audience: t = "all", low: n = !1 }) {
	let { files: r } = e, i = P(null), a = !!r?.limits.value?.allowed, o = P(t);
	return o.current = t, N(() => void r?.ask(), [r]), N(() => {
		let e = i.current?.closest("section");
		if (r && e && a) return td(e, (e) => r.add(e, o.current));
	}, [r, a]), !r || !a ? null : Z(x, { children: [Z("input", {
		ref: i,
		type: "file",
		hidden: !0,
		multiple: !0,
		accept: r.limits.value?.types.join(","),
		onChange: ({ currentTarget: e }) => {
			r.add(e.files ?? [], t), e.value = "";
		}
	}), Z($, {
		bare: !0,
		low: n,
		class: "attach",
		only: J("file.send"),
		icon: ss,
		onClick: () => i.current?.click()
	})] });
}
var ed = (e) => [...e?.files ?? []];
function td(e, t) {
	let n = new AbortController(), r = (t, r) => e.addEventListener(t, r, { signal: n.signal }), i = (t) => e.classList.toggle("drops", t);
	return r("paste", (e) => {
		let n = ed(e.clipboardData);
		n.length && !e.clipboardData?.types.includes("text/plain") && (e.preventDefault(), t(n));
	}), r("dragover", (e) => {
		e.dataTransfer?.types.includes("Files") && (e.preventDefault(), i(!0));
	}), r("dragleave", (t) => {
		e.contains(t.relatedTarget) || i(!1);
	}), r("drop", (e) => {
		i(!1);
		let n = ed(e.dataTransfer);
		n.length && (e.preventDefault(), t(n));
	}), () => {
		i(!1), n.abort();
	};
}
// src/talk/files/Sendings.tsx
var nd = [
	410,
	413,
	415,
	422
];
function rd({ talk: e }) {
	let { files: t } = e;
	return t?.sending.value.length ? Z("div", {
		class: "pending files",
		role: "group",
		"aria-label": J("file.pending"),
		children: t.sending.value.map((t) => Z(id, {
			one: t,
			talk: e
		}, t.id))
	}) : null;
}
function id({ one: { id: e, file: t, sent: n, audience: r, refusal: i }, talk: a }) {
	let o = ca(t.name), s = () => a.files?.drop(e);
	return Z("div", {
		class: `message mine last ${i ? "refused" : "sending"} ${r === "all" ? "" : "hushed"}`,
		children: [Z("div", {
			class: "what file",
			children: [
				Z(ms, { size: "large" }),
				Z("span", {
					class: "cut grow",
					dir: "auto",
					children: t.name
				}),
				!i && Z($, {
					bare: !0,
					low: !0,
					class: "drop",
					only: J("file.cancel", { file: o }),
					icon: us,
					onClick: s
				}),
				!i && Z("progress", {
					max: t.size || 1,
					value: n,
					"aria-label": J("file.progress", { file: o })
				})
			]
		}), i ? Z("div", {
			class: "why",
			role: "alert",
			children: [
				Z("p", { children: io(i) }),
				!nd.includes(i.status ?? 0) && Z($, {
					onClick: () => a.files?.again(e),
					children: J("file.again")
				}),
				Z($, {
					bare: !0,
					onClick: s,
					children: J("talk.throwAway")
				})
			]
		}) : Z("span", {
			class: "at",
			children: t.size > 0 && J("file.sent", {
				sent: no(n),
				all: no(t.size)
			})
		})]
	});
}
// src/talk/files/said.ts
function ad(e) {
	return e.type === "message" ? e.text : e.type === "notice" && e.kind === "file" ? e.name ?? "" : null;
}
// src/talk/Pending.tsx
function od({ talk: e, onTakeBack: t, explain: n = io, nameOfWrite: r = () => "", acts: i, id: a }) {
	let o = e.outbox.value.filter(({ frame: e, state: t }) => e.op === "send" || t === "refused" && e.kind !== "read");
	return Z("div", {
		class: "pending",
		id: a,
		role: "group",
		"aria-label": J("talk.pending"),
		children: o.map((a) => {
			let o = a.frame.text ?? r(a), s = a.state === "refused";
			return Z("div", {
				class: `message mine last ${a.state}`,
				"data-id": a.frame.id,
				children: [
					Z("div", {
						class: "what",
						...s ? { tabIndex: 0 } : {},
						children: Z("p", {
							class: "text",
							dir: "auto",
							children: Z(hl, { text: a.frame.content ? uc(o, a.frame.content) : o })
						})
					}),
					s ? Z(sd, {
						entry: a,
						why: n(a.refusal ?? {}),
						talk: e,
						onTakeBack: t
					}) : Z("span", {
						class: "at state",
						children: [Z(as, { size: "small" }), J("talk.sending")]
					}),
					i?.(a)
				]
			}, a.frame.id);
		})
	});
}
function sd({ entry: e, why: t, talk: n, onTakeBack: r }) {
	return Z("div", {
		class: "why",
		role: "alert",
		children: [
			Z("p", { children: t }),
			e.frame.text !== void 0 && Z($, {
				class: "take-back",
				onClick: () => r(n.takeBack(e), e),
				children: J("talk.takeBack")
			}),
			Z($, {
				bare: !0,
				class: "throw-away",
				onClick: () => n.takeBack(e),
				children: J("talk.throwAway")
			})
		]
	});
}
// src/talk/files/files.ts
var cd = 4, ld = 24e4, ud = class {
	constructor(e, t, n = "") {
		U(this, "sending", R([])), U(this, "limits", R(null)), U(this, "through", void 0), U(this, "path", void 0), U(this, "token", void 0), U(this, "links", new Map()), U(this, "now", null), U(this, "isBusy", !1), this.through = n, this.path = `v1/sessions/${e}/files`, this.token = t;
	}
	async ask() {
		this.limits.value || (this.limits.value = await G("GET", this.path, { token: this.token() }).catch(() => null));
	}
	add(e, t = "all") {
		let n = this.limits.value?.largest ?? 1e400, r = [...e].map((e) => ({
			id: dr(),
			file: e,
			audience: t,
			sent: 0,
			...e.size > n ? { refusal: {
				code: "file_too_large",
				status: 413,
				limit: n
			} } : {}
		}));
		this.sending.value = [...this.sending.value, ...r], this.run();
	}
	addOfResponse(e, t) {
		this.sending.value = [...this.sending.value, {
			id: dr(),
			file: new File([], t),
			audience: "all",
			response: e,
			sent: 0
		}], this.run();
	}
	drop(e) {
		this.now?.id === e && this.now.request.abort(), this.sending.value = this.sending.value.filter((t) => t.id !== e);
	}
	again(e) {
		this.change(e, ({ refusal: e, ...t }) => ({
			...t,
			id: dr(),
			sent: 0
		})), this.run();
	}
	link(e, t = !1) {
		let n = this.links.get(e);
		if (n && !t && Date.now() < n.until) return n.link;
		let r = G("GET", `${this.path}/${e}${this.through && `?through=${this.through}`}`, { token: this.token() }).then((e) => ({
			...e,
			url: new URL(e.url.slice(1), ur).href
		}));
		return r.catch(() => this.links.delete(e)), this.links.set(e, {
			link: r,
			until: Date.now() + ld
		}), r;
	}
	remove(e) {
		return G("DELETE", `${this.path}/${e}`, { token: this.token() });
	}
	change(e, t) {
		this.sending.value = this.sending.value.map((n) => n.id === e ? t(n) : n);
	}
	async run() {
		if (!this.isBusy) {
			this.isBusy = !0;
			for (let e = 0;;) {
				let t = this.sending.value.find((e) => !e.refusal);
				if (!t) break;
				let n = await this.post(t), r = n?.code === "no_file_store" || e >= cd && !!n?.status;
				n && _r(n.status ?? 0) && !r ? (this.change(t.id, (e) => ({
					...e,
					sent: 0
				})), await pr(Math.max(n.retry_ms ?? 0, fr(e))), e += 1) : (e = 0, n ? this.change(t.id, (e) => ({
					...e,
					refusal: n
				})) : this.drop(t.id));
			}
			this.isBusy = !1;
		}
	}
	post({ id: e, file: t, audience: n, response: r }) {
		return new Promise((i) => {
			let a = new XMLHttpRequest(), o = encodeURIComponent(t.name || "file"), s = r ? `response-files?response=${encodeURIComponent(r)}` : `files?audience=${n}&name=${o}`;
			a.open("POST", new URL(`${s}&id=${e}`, new URL(this.path, ur))), a.setRequestHeader("Authorization", `Bearer ${this.token()}`), a.setRequestHeader("Content-Type", "application/octet-stream"), a.upload.onprogress = ({ loaded: t }) => this.change(e, (e) => ({
				...e,
				sent: t
			})), a.onloadend = () => {
				this.now = null;
				let { status: e, responseText: t } = a;
				i(e >= 200 && e < 300 ? null : {
					...dd(t),
					status: e
				});
			}, this.now = {
				id: e,
				request: a
			}, a.send(t);
		});
	}
};
function dd(e) {
	try {
		return JSON.parse(e);
	} catch {
		return {};
	}
}
// src/talk/talk.ts
var fd = 30, pd = 8e3, md = 9e5, hd = class {
	constructor(e) {
		U(this, "session", void 0), U(this, "thread", void 0), U(this, "events", R([])), U(this, "parties", R(new Map())), U(this, "outbox", R([])), U(this, "writing", R(new Map())), U(this, "answers", R(new Map())), U(this, "originals", R(new Map())), U(this, "read", R(0)), U(this, "files", void 0), U(this, "options", void 0), U(this, "mine", new Set()), U(this, "list", []), U(this, "people", new Map()), U(this, "given", new Map()), U(this, "readUpTo", 0), U(this, "drawn", -30), U(this, "later", void 0), U(this, "typingOff", new Map()), U(this, "originalsOff", new Map()), U(this, "marked", 0);
		let { session: t, store: n, carry: r, renew: i, check: a } = e;
		this.options = e, this.session = t, this.files = e.token ? new ud(t, e.token, e.through) : null, this.thread = new ai({
			name: `session.${t}`,
			store: n,
			transmit: r,
			onEvent: (e) => this.happened(e),
			onOutbox: () => this.changed(),
			onRewind: () => {
				this.clear(), i();
			},
			onDoubt: i,
			...a ? { onSlow: a } : {}
		}), this.outbox.value = [...this.thread.outbox];
	}
	hear(e) {
		return e.original && this.original(e.original), e.typing ? (this.typing(e.typing), !0) : e.original !== void 0 || oi(this.thread, e);
	}
	say(e, t = {}) {
		return this.thread.post({
			op: "send",
			text: e,
			...t
		});
	}
	isMine(e) {
		return e !== void 0 && this.mine.has(e);
	}
	hasSpokenSince(e) {
		return (this.events.value.findLast((e) => e.type === "message" && this.isMine(e.by))?.seq ?? 0) > e;
	}
	party(e) {
		return e === void 0 ? void 0 : this.people.get(e);
	}
	typing({ party: e, on: t, preview: n = "" }) {
		clearTimeout(this.typingOff.get(e)), this.typingOff.delete(e);
		let r = new Map(this.writing.value);
		r.delete(e), t && !this.mine.has(e) && (r.set(e, n), this.typingOff.set(e, setTimeout(() => this.typing({
			party: e,
			on: !1
		}), pd))), (r.size || this.writing.value.size) && (this.writing.value = r);
	}
	original(e) {
		let { seq: t, until: n } = e, r = Math.min(Date.parse(n) - Date.now(), md);
		r > 0 && (clearTimeout(this.originalsOff.get(t)), this.originals.value = new Map(this.originals.value).set(t, e), this.originalsOff.set(t, setTimeout(() => {
			let e = new Map(this.originals.value);
			e.delete(t), this.originals.value = e;
		}, r)));
	}
	markRead() {
		let e = this.list.findLast((e) => ad(e) !== null && e.by !== void 0 && !this.mine.has(e.by));
		!e || e.seq <= this.marked || !this.thread.live || (this.marked = e.seq, this.thread.post({
			op: "notice",
			kind: "read",
			seq: e.seq
		}));
	}
	takeBack(e) {
		return this.thread.settle(e), e.frame.text ?? "";
	}
	sayAgain(e) {
		let { id: t, after: n, ...r } = e.frame;
		this.thread.settle(e), this.thread.post(r);
	}
	erase() {
		clearTimeout(this.later);
		for (let e of [...this.typingOff.values(), ...this.originalsOff.values()]) clearTimeout(e);
		this.thread.erase();
	}
	happened(e) {
		e.type === "joined" && this.joined(e.party), e.type === "notice" && this.noticed(e), ad(e) !== null && e.by !== void 0 && this.typing({
			party: e.by,
			on: !1
		}), e.type === "message" && e.answer && (this.given = new Map(this.given).set(e.answer.to, e.answer)), this.list.push(e), this.options.onEvent?.(e), this.changed();
	}
	joined(e) {
		this.people = new Map(this.people).set(e.party, e), this.options.isMe(e) && this.mine.add(e.party);
	}
	noticed(e) {
		let t = this.party(e.by);
		e.kind === "nick" && t && e.nick && (this.people = new Map(this.people).set(t.party, {
			...t,
			nick: e.nick
		})), e.kind === "read" && e.read && (this.isMine(e.by) ? this.marked = Math.max(this.marked, e.read) : this.readUpTo = Math.max(this.readUpTo, e.read));
	}
	clear() {
		this.list = [], this.people = new Map(), this.mine.clear(), this.given = new Map(), this.readUpTo = 0, this.marked = 0, this.show();
	}
	changed() {
		if (this.later !== void 0) return;
		let e = performance.now() - this.drawn;
		e >= fd ? this.show() : this.later = setTimeout(() => this.show(), fd - e);
	}
	show() {
		clearTimeout(this.later), this.later = void 0, this.drawn = performance.now(), gt(() => {
			this.parties.value = this.people, this.read.value = this.readUpTo, this.answers.value = this.given, (this.events.value.length !== this.list.length || this.list.length === 0) && (this.events.value = [...this.list]), this.outbox.value = this.thread.outbox.map((e) => ({ ...e }));
		});
	}
}, gd = {
	empty: "talk.endedEmpty",
	longest_wait: "talk.endedWait",
	idle: "talk.endedIdle"
};
function _d(e) {
	return ca(e?.nick || J("talk.someone"));
}
var ef = (e, t) => {
	let n = (e, n) => {
		let r = t.party(n);
		return t.isMine(n) || !r || r.role === "flow" ? null : J(e, { name: _d(r) });
	};
	switch (e.type) {
		case "joined": return n("talk.joined", e.party.party);
		case "left": return e.reason === "closed" ? null : n("talk.left", e.party);
		case "away": return n("talk.away", e.party);
		case "back": return n("talk.back", e.party);
		case "closed": return J(gd[e.why] ?? "talk.ended");
		case "notice": return e.kind === "nick" ? J("talk.renamed", { name: ca(e.nick ?? "") }) : e.kind === "file" ? J("talk.file", {
			name: _d(t.party(e.by)),
			file: ca(e.name ?? "")
		}) : null;
		default: return null;
	}
};
// src/talk/timeline/Author.tsx
function tf({ label: e, by: t, talk: n }) {
	return e ? Z("p", {
		class: "author",
		children: e
	}) : Z("span", {
		class: "unseen",
		children: [n.isMine(t) ? J("talk.you") : _d(n.parties.value.get(t ?? 0)), ": "]
	});
}
// src/talk/files/SharedFile.tsx
var nf = [
	"image/png",
	"image/jpeg",
	"image/gif",
	"image/webp"
];
function rf({ event: e, talk: t, isGone: n, whisper: r, author: i, isStaff: a }) {
	let { name: o = "", bytes: s = 0, mime: c = "", seq: l, by: u, at: d } = e, f = t.isMine(u), p = H(!1), m = () => t.files?.link(l, !0).then(({ url: e }) => {
		p.value = !1, location.assign(`${e}?download=1`);
	}, () => p.value = !0), h = nf.includes(c) && !!t.files && !p.value;
	return Z("div", {
		class: `message shared last ${r ? "whisper" : f ? "mine" : `theirs ${t.party(u)?.role ?? ""}`}`,
		"data-seq": l,
		"data-id": e.id,
		children: [
			r && Z(rs, {}),
			!r && !f && Z(_s, {
				name: t.party(u)?.nick ?? "",
				ours: !0
			}),
			Z("div", {
				class: `what ${h && !n ? "picture" : "file"}`,
				children: [
					r ? Z("b", { children: r }) : Z(tf, {
						label: i,
						by: u,
						talk: t
					}),
					n ? Z("p", {
						class: "soft",
						children: J("file.gone", { file: ca(o) })
					}) : h ? Z(af, {
						seq: l,
						name: o,
						talk: t,
						onTrouble: () => p.value = !0
					}) : Z("button", {
						type: "button",
						class: "open",
						onClick: m,
						disabled: !t.files,
						children: [
							Z(ms, { size: "large" }),
							Z("span", {
								class: "cut",
								dir: "auto",
								children: o
							}),
							Z("span", {
								class: "soft",
								children: no(s)
							}),
							t.files && Z(ls, {}),
							t.files && Z("span", {
								class: "unseen",
								children: J("file.save")
							})
						]
					}),
					p.value && !n && Z("p", {
						class: "trouble",
						children: J("file.trouble")
					})
				]
			}),
			Z("span", {
				class: "at",
				children: [!n && t.files?.through === "" && (f || a) && Z(of, {
					seq: l,
					name: o,
					talk: t
				}), Z("time", {
					dateTime: d,
					title: so(d),
					children: Y(d)
				})]
			})
		]
	});
}
function af({ seq: e, name: t, talk: n, onTrouble: r }) {
	let i = H(""), a = H(0), o = (t) => n.files?.link(e, t).then((e) => i.value = e.url, r);
	N(() => void o(!1), [e]);
	let s = (t) => {
		if (t.button > 1) return;
		t.preventDefault();
		let i = window.open("about:blank");
		i && (i.opener = null), n.files?.link(e, !0).then((e) => i ? i.location.replace(e.url) : location.assign(`${e.url}?download=1`), () => {
			i?.close(), r();
		});
	}, c = () => n.files?.link(e).then((e) => i.value = e.url, () => {});
	return Z("a", {
		href: i.value || void 0,
		target: "_blank",
		rel: "noopener noreferrer",
		onClick: s,
		onAuxClick: s,
		onPointerEnter: c,
		onFocus: c,
		"aria-label": J("file.open", { file: ca(t) }),
		children: Z("img", {
			src: i.value || void 0,
			alt: t,
			onLoad: () => a.value = 0,
			onError: () => {
				i.value && (a.value += 1, a.value > 1 ? r() : o(!0));
			}
		})
	});
}
function of({ seq: e, name: t, talk: n }) {
	let r = H(!1), i = () => {
		r.value && n.files?.remove(e).catch(() => r.value = !1), r.value = !0;
	};
	return r.value ? Z($, {
		low: !0,
		class: "remove",
		onClick: i,
		onBlur: () => r.value = !1,
		children: J("file.sure")
	}) : Z($, {
		bare: !0,
		low: !0,
		class: "remove",
		only: J("file.remove", { file: ca(t) }),
		icon: us,
		onClick: i
	});
}
// src/talk/timeline/Day.tsx
var sf = R(Date.now());
setInterval(() => {
	new Date().getDate() !== new Date(sf.value).getDate() && (sf.value = Date.now());
}, 3e4);
function cf({ at: e }) {
	return Z("p", {
		class: "day",
		children: lo(e, sf.value)
	});
}
// src/talk/timeline/Message.tsx
function lf({ event: e, talk: t, original: n, shown: r = e.text }) {
	let i = n && t.originals.value.get(e.seq), a = t.party(e.by)?.role, o = e.by === void 0 || a !== void 0 && a !== "customer";
	return Z(x, { children: [Z(_l, {
		text: i ? i.text : r,
		markdown: o
	}), i && Z("p", {
		class: "original",
		children: n(i.until)
	})] });
}
var uf = ({ at: e }) => Z("time", {
	dateTime: e,
	title: so(e),
	children: Y(e)
});
function df({ row: e, talk: t, customer: n, whisper: r, author: i, original: a }) {
	let { event: o, mine: s, last: c } = e;
	if (r !== null) return Z(pf, {
		event: o,
		to: r,
		talk: t,
		original: a
	});
	let l = t.parties.value.get(o.by ?? 0), u = o.type === "message" ? o.content : void 0, d = o.type === "message" && Z(gu, {
		event: o,
		talk: t,
		customer: n
	}), f = !l || l.role === "bot" || l.role === "flow";
	return Z("div", {
		class: `message ${s ? "mine" : `theirs ${!l || l.role === "flow" ? "system" : l.role}`} ${c ? "last" : ""}`,
		"data-seq": o.seq,
		"data-id": o.id,
		children: [
			!s && (c ? Z(_s, {
				name: l?.nick ?? "",
				ours: !f,
				...f ? { icon: ps } : {}
			}) : Z("span", { class: "face none" })),
			Z("div", {
				class: "what",
				children: [
					Z(tf, {
						label: i,
						by: o.by,
						talk: t
					}),
					Z(lf, {
						event: o,
						talk: t,
						original: a,
						shown: u ? uc(o.text, u) : o.text
					}),
					!n && d
				]
			}),
			n && d,
			Z("span", {
				class: "at",
				children: [s && Z(ff, {
					seq: o.seq,
					talk: t
				}), Z(uf, { at: o.at })]
			})
		]
	});
}
function ff({ seq: e, talk: t }) {
	let n = t.read.value >= e;
	return Z(x, { children: [Z(n ? is : ns, { size: "small" }), Z("span", {
		class: "mark",
		children: J(n ? "talk.read" : "talk.sent")
	})] });
}
function pf({ event: e, to: t, ...n }) {
	return Z("div", {
		class: `message whisper ${e.type}`,
		"data-seq": e.seq,
		"data-id": e.id,
		children: [
			Z(rs, {}),
			Z("div", {
				class: "what",
				children: [Z("b", { children: t }), Z(lf, {
					event: e,
					...n
				})]
			}),
			Z("span", {
				class: "at",
				children: Z(uf, { at: e.at })
			})
		]
	});
}
function mf({ event: e, talk: t }) {
	let n = e.url ?? "";
	return Z("p", {
		class: "event",
		"data-seq": e.seq,
		children: [
			J("talk.shared", { name: t.isMine(e.by) ? J("talk.you") : _d(t.parties.value.get(e.by ?? 0)) }),
			" ",
			/^https?:\/\//i.test(n) ? Z("a", {
				href: n,
				target: "_blank",
				rel: "noopener noreferrer nofollow",
				dir: "auto",
				children: n
			}) : Z("span", {
				dir: "auto",
				children: n
			})
		]
	});
}
// src/talk/timeline/rows.ts
var hf = (e) => `e${e.seq}`;
function gf(e, { talk: t, tell: n, unread: r }) {
	let i = [], a = new Set(e.flatMap((e) => e.type === "file_gone" ? [e.of] : [])), o;
	for (let s of e) {
		let e = _f(s, t, n, a);
		e && (o && co(o.at, s.at) === 0 || i.push({
			kind: "day",
			key: `d${s.seq}`,
			at: s.at
		}), r !== void 0 && s.seq >= r && (o?.seq ?? 0) < r && i.push({
			kind: "new",
			key: "new"
		}), ep(i.at(-1), e), i.push(e), o = s);
	}
	return i;
}
function _f(e, t, n, r) {
	if (e.type === "message" || e.type === "note") return {
		kind: "message",
		key: hf(e),
		event: e,
		mine: t.isMine(e.by),
		last: !0
	};
	if (e.type === "notice" && e.kind === "url") return {
		kind: "link",
		key: hf(e),
		event: e
	};
	if (e.type === "notice" && e.here) return {
		kind: "file",
		key: hf(e),
		event: e,
		isGone: r.has(e.seq)
	};
	let i = n(e);
	return i === null ? null : {
		kind: "line",
		key: hf(e),
		event: e,
		text: i
	};
}
function ep(e, t) {
	if (e?.kind !== "message" || t.kind !== "message") return;
	let n = e.event.by === t.event.by && e.event.audience === t.event.audience, r = Date.parse(t.event.at) - Date.parse(e.event.at) < 6e4;
	n && r && (e.last = !1);
}
// src/talk/timeline/Timeline.tsx
var tp = 120, np = 80;
function rp({ talk: e, tell: t = ef, whisper: n, author: r, original: i, customer: a, unread: o, id: s, children: c }) {
	let l = P(null), u = P(!0), d = P(0), f = P(0), p = H(tp), m = it(() => fn(() => (e.parties.value, gf(e.events.value, {
		talk: e,
		tell: (n) => t(n, e),
		unread: o
	}))), [
		e,
		t,
		o
	]), h = m.value.slice(-p.value), g = h.length < m.value.length, _ = () => {
		let { current: e } = l;
		e && u.current && (e.scrollTop = e.scrollHeight);
	}, v = () => {
		let { current: e } = l;
		e && g && (f.current = e.scrollHeight - e.scrollTop, p.value += tp);
	};
	return rt(() => {
		l.current && f.current && (l.current.scrollTop = l.current.scrollHeight - f.current), f.current = 0;
	}, [p.value]), rt(_), rt(() => void (ul.peek() ? Promise.resolve() : fl ??= pl()), []), N(() => {
		let { current: e } = l;
		if (!e) return;
		let t = new ResizeObserver(_);
		t.observe(e);
		for (let n of e.children) t.observe(n);
		return () => t.disconnect();
	}, []), Z("section", {
		class: "roll",
		ref: l,
		onScroll: () => {
			let { current: e } = l;
			if (!e) return;
			let t = e.scrollTop < d.current;
			d.current = e.scrollTop;
			let n = e.scrollHeight - e.scrollTop - e.clientHeight < np;
			u.current = n || u.current && !t, e.scrollTop < np ? v() : u.current && p.value > tp && (p.value = tp);
		},
		tabIndex: 0,
		role: "group",
		"aria-label": J("talk.messages"),
		children: Z("div", {
			class: r ? "flow authored" : "flow",
			children: [
				g && Z("button", {
					type: "button",
					class: "button bare earlier",
					onClick: v,
					children: J("talk.earlier")
				}),
				Z("div", {
					class: "log",
					id: s,
					role: "log",
					"aria-label": J("talk.messages"),
					"aria-relevant": "additions",
					children: h.map((t) => Z(ip, {
						row: t,
						talk: e,
						whisper: n,
						author: r,
						original: i,
						customer: a
					}, t.key))
				}),
				c
			]
		})
	});
}
function ip({ row: e, talk: t, whisper: n, author: r, original: i, customer: a }) {
	switch (e.kind) {
		case "day": return Z(cf, { at: e.at });
		case "new": return Z("p", {
			class: "fresh",
			children: J("talk.new")
		});
		case "line": return Z("p", {
			class: `event ${e.event.type}`,
			"data-seq": e.event.seq,
			children: e.text
		});
		case "link": return Z(mf, {
			event: e.event,
			talk: t
		});
		case "file": return Z(rf, {
			event: e.event,
			isGone: e.isGone,
			talk: t,
			isStaff: !!n,
			author: r?.(e.event, t),
			whisper: n?.(e, t) ?? null
		});
		case "message": return Z(df, {
			row: e,
			talk: t,
			customer: a,
			whisper: n?.(e, t) ?? null,
			author: r?.(e.event, t),
			original: i
		});
	}
}
// src/talk/Writing.tsx
function ap({ talk: e }) {
	return Z("div", {
		class: "writing",
		children: [...e.writing.value].map(([t, n]) => {
			let r = e.parties.value.get(t);
			return Z("div", {
				class: "message theirs last",
				children: [Z(_s, {
					name: r?.nick ?? "",
					ours: r?.role !== "customer"
				}), Z("div", {
					class: "what",
					children: [Z("span", {
						class: "unseen",
						children: J("talk.typing", { name: _d(r) })
					}), n ? Z("span", {
						class: "preview",
						dir: "auto",
						children: n
					}) : Z("span", {
						class: "dots",
						"aria-hidden": "true",
						children: [
							Z("i", {}),
							Z("i", {}),
							Z("i", {})
						]
					})]
				})]
			}, t);
		})
	});
}
// src/chat/host.ts
var op = R(!ho), sp = R({}), cp = R({});
function lp(e, t = {}) {
	ho && window.parent.postMessage({
		holdfast: e,
		service: X.service,
		...t
	}, "*");
}
window.addEventListener("message", ({ source: e, data: t }) => {
	e === window.parent && ho && (t?.holdfast === "shown" && (op.value = t.on), t?.holdfast === "identify" && (sp.value = {
		...sp.value,
		...up(t.known)
	}), t?.holdfast === "set" && (cp.value = {
		...cp.value,
		...up(t.data)
	}));
});
var up = (e) => Object.fromEntries(Object.entries(e ?? {}).flatMap(([e, t]) => t == null ? [] : [[e, String(t)]])), dp = new mi("localStorage", "holdfast."), fp = R(dp.get("sound") ?? !0);
B(() => dp.set("sound", fp.value));
var pp = null;
function mp() {
	if (fp.value && navigator.userActivation?.hasBeenActive !== !1) try {
		pp ??= new AudioContext();
		for (let [e, t] of [[0, 660], [.12, 880]]) hp(pp, pp.currentTime + e, t);
	} catch {}
}
function hp(e, t, n) {
	let r = e.createOscillator(), i = e.createGain();
	r.frequency.value = n, i.gain.setValueAtTime(1e-4, t), i.gain.exponentialRampToValueAtTime(.12, t + .02), i.gain.exponentialRampToValueAtTime(1e-4, t + .3), r.connect(i).connect(e.destination), r.start(t), r.stop(t + .32);
}
// src/chat/visit.ts
var gp = (e) => !!e?.session;
function _p(e, t) {
	let { nick: n, text: r, contact: i, data: a, identity: o, invitation: s, invited: c } = e;
	return s ? {
		path: `v1/sessions/${c}/join`,
		body: em({
			invitation: s,
			nick: n
		})
	} : {
		path: "v1/sessions",
		body: em({
			service: t,
			nick: n,
			text: r,
			contact: i,
			data: a,
			identity: o
		})
	};
}
var em = (e) => Object.fromEntries(Object.entries(e).filter(([, e]) => e !== void 0 && e !== "")), tm = class {
	constructor(e, t) {
		U(this, "store", void 0), U(this, "name", void 0), this.store = e, this.name = `visit.${t}`;
	}
	get() {
		return this.store.get(this.name);
	}
	begin(e) {
		let t = {
			key: dr(),
			...e
		};
		return this.store.set(this.name, t), t;
	}
	keep(e) {
		let t = this.get();
		t && t.key !== e.key || this.store.set(this.name, e);
	}
	forget(e) {
		this.get()?.key === e.key && this.store.remove(this.name);
	}
	watch(e) {
		window.addEventListener("storage", ({ key: t }) => {
			(t === null || t === this.store.prefix + this.name) && e(this.get());
		});
	}
}, nm = class {
	constructor() {
		U(this, "number", R(null)), U(this, "timer", void 0), U(this, "turn", 0);
	}
	async wait(e) {
		this.turn += 1;
		let { turn: t } = this;
		clearTimeout(this.timer), this.number.value ??= 0;
		let n = await G("GET", `v1/sessions/${e.session}`, { token: e.token }).catch(() => null);
		if (t === this.turn) {
			if (n && (this.number.value = n.queue?.state !== "none" && n.queue?.position || 0), n && n.state !== "online") return this.over();
			this.timer = setTimeout(() => void this.wait(e), 3e3 + Math.random() * 1e3);
		}
	}
	over() {
		this.turn += 1, clearTimeout(this.timer), this.number.value = null;
	}
}, rm = class {
	constructor() {
		U(this, "left", R(null)), U(this, "timer", void 0);
	}
	count(e) {
		this.over();
		let t = () => {
			this.left.value = mr.secondsUntil(e);
		};
		t(), this.timer = setInterval(t, 1e3);
	}
	over() {
		clearInterval(this.timer), this.left.value = null;
	}
}, im = [
	"customer",
	"agent",
	"supervisor",
	"bot"
], am = 3, om = new mi("localStorage", "holdfast."), sm = class {
	constructor() {
		U(this, "view", R("form")), U(this, "talk", R(null)), U(this, "line", R("")), U(this, "ended", R("")), U(this, "asks", R(!1)), U(this, "trouble", R("")), U(this, "unread", R(0)), U(this, "peek", R(null)), U(this, "place", new nm()), U(this, "idle", new rm()), U(this, "question", sc(om, `question.${X.service}`)), U(this, "text", sc(om, `draft.${X.service}`)), U(this, "partner", fn(() => {
			let { value: e } = this.talk;
			return [...e?.parties.value.values() ?? []].filter(({ role: e }) => e === "agent" || e === "supervisor").at(-1) ?? null;
		})), U(this, "visits", void 0), U(this, "visit", void 0), U(this, "link", null), U(this, "isInvited", X.invited !== null), this.visits = new tm(om, X.invited ? `invited.${X.invited.session}` : X.service), this.visit = this.visits.get(), this.visits.watch((e) => this.elsewhere(e)), gp(this.visit) ? this.open(this.visit) : this.visit && this.create(this.visit), B(() => this.looked()), document.addEventListener("visibilitychange", () => this.looked()), window.addEventListener("focus", () => this.looked());
	}
	begin(e) {
		let { token: t, name: n, email: r, phone: i } = sp.value, a = {
			...dm({
				name: n,
				email: r,
				phone: i
			}),
			...e.contact
		}, o = {
			"customer.language": K.value,
			...fm(cp.value),
			...e.data
		}, s = {
			...dm({
				nick: e.nick || n,
				text: e.text,
				identity: t
			}),
			...Object.keys(a).length && !this.isInvited ? { contact: a } : {},
			...Object.keys(o).length && !this.isInvited ? { data: o } : {},
			...this.isInvited && X.invited ? {
				invitation: X.invited.invitation,
				invited: X.invited.session
			} : {}
		};
		this.create(this.visits.begin(s));
	}
	say(e) {
		this.talk.value?.say(e);
	}
	typing(e, t) {
		this.talk.value?.thread.live && this.link?.carry({
			op: "typing",
			on: e,
			...e ? { preview: t } : {}
		});
	}
	end() {
		this.talk.value?.thread.post({ op: "close" });
	}
	again() {
		let e = this.talk.value?.outbox.value.flatMap(({ frame: e }) => e.op === "send" && e.text ? [e.text] : []) ?? [], t = [
			this.question.value,
			...e,
			this.text.value
		].filter((e) => e.trim());
		this.visit && this.visits.forget(this.visit), this.leave(), this.isInvited && (this.isInvited = !1, this.visits = new tm(om, X.service)), this.text.value = "", this.question.value = t.join("\n\n"), this.visit = this.visits.get(), gp(this.visit) && this.open(this.visit);
	}
	async create(e) {
		this.visit = e, this.view.value = "starting", this.trouble.value = "", this.line.value = "connecting";
		let { path: t, body: n } = _p(e, X.service), r = { "Idempotency-Key": e.key };
		try {
			let i = await ei(() => G("POST", t, {
				body: n,
				headers: r
			}), () => this.line.value = "reconnecting");
			if (this.visit !== e) return;
			let { key: a, nick: o } = e, s = {
				...i,
				key: a,
				...dm({ nick: o })
			};
			this.visits.keep(s), this.question.value = "", this.open(s), e.invitation && e.text && this.say(e.text);
		} catch (t) {
			this.visit === e && this.notCreated(e, t);
		}
	}
	notCreated(e, t) {
		this.visits.forget(e), this.visit = null, gt(() => {
			this.question.value ||= e.text ?? "", this.trouble.value = cm(e, t), this.view.value = "form", this.line.value = "";
		});
	}
	open(e) {
		this.leave(), this.visit = e;
		let { session: t, party: n } = e, r = new hd({
			session: t,
			store: om,
			isMe: (e) => e.party === n,
			carry: (e) => this.link?.carry(e),
			renew: () => this.link?.renew(),
			check: () => this.link?.check(),
			token: () => e.token,
			onEvent: (t) => this.happened(t, e)
		});
		this.connect(e, r), gt(() => {
			this.talk.value = r, this.ended.value = "", this.view.value = "talk";
		}), this.renew(e);
	}
	connect(e, t) {
		this.link = new fi({
			session: e.session,
			token: e.token,
			thread: t.thread,
			onTyping: (e) => t.typing(e),
			onState: (e) => {
				this.ended.value || (this.line.value = e);
			},
			onEnd: (e) => {
				this.asks.value = !1, this.over(e);
			}
		}), this.link.start();
	}
	async renew(e) {
		if (!e.expires_at || Date.parse(e.expires_at) - Date.now() > am * 864e5) return;
		let t = await G("POST", `v1/sessions/${e.session}/token`, {
			token: e.token,
			body: {}
		}).catch(() => ({}));
		this.visits.keep(Object.assign(e, t));
	}
	happened(e, t) {
		let n = this.talk.value;
		e.type === "queued" && this.place.wait(t), e.type === "joined" && e.party.role === "agent" && this.place.over(), e.type === "idle_alert" && this.idle.count(e.closes_at), n && um(e, n) && this.idle.over(), e.type === "flow" && (this.asks.value = e.state === "begun"), (e.type === "closed" || e.type === "left" && e.party === t.party) && this.over("over");
		let r = ad(e);
		r === null || e.by === t.party || mr.now() - Date.parse(e.at) > 6e4 || (lm() || (this.unread.value += 1, op.value || (this.peek.value = {
			name: n?.party(e.by)?.nick ?? "",
			text: r
		}), mp()), queueMicrotask(() => this.looked()));
	}
	over(e) {
		this.place.over(), this.idle.over(), e === "token" && this.link?.stop(), this.ended.value || (this.ended.value = e, this.line.value = "ended");
	}
	leave() {
		this.place.over(), this.idle.over(), this.link?.stop(), this.talk.value?.erase(), this.link = null, this.visit = null, gt(() => {
			this.talk.value = null, this.asks.value = !1, this.ended.value = "", this.line.value = "", this.view.value = "form";
		});
	}
	elsewhere(e) {
		gp(e) && this.view.value === "form" && this.open(e);
	}
	looked() {
		op.value && lm() && (this.unread.value = 0, this.peek.value = null, this.talk.value?.markRead());
	}
};
function cm(e, t) {
	return t instanceof W ? e.invitation && [
		401,
		403,
		404,
		410
	].includes(t.status) ? J("refused.invitation") : io(t.refusal) : io({});
}
var lm = () => op.peek() && document.visibilityState === "visible" && (document.hasFocus() || !op.peek());
function um(e, t) {
	return e.type === "message" ? im.includes(t.party(e.by)?.role ?? "") : e.type === "notice" ? !["nick", "read"].includes(e.kind) : e.type === "closed";
}
var dm = (e) => Object.fromEntries(Object.entries(e).filter((e) => !!e[1])), fm = (e) => Object.fromEntries(Object.entries(e).map(([e, t]) => [e.startsWith("customer.") ? e : `customer.${e}`, t]));
// src/words/names.ts
function pm(e, t = e) {
	if (t && t !== e) return t;
	let n = e.replaceAll("_", " ").trim();
	return n.charAt(0).toLocaleUpperCase() + n.slice(1);
}
// src/chat/copy.ts
var mm = (e) => e.replace(/[\u2066-\u2069]/g, "");
function hm(e) {
	let t = (t) => e.isMine(t) ? J("talk.you") : e.party(t)?.nick || J("talk.someone");
	return e.events.value.flatMap((n) => {
		if (n.type === "message") return [`${Y(n.at)} ${t(n.by)}: ${n.text}`];
		if (n.type === "notice" && n.kind === "url") return [`${Y(n.at)} ${t(n.by)}: ${n.url}`];
		let r = ef(n, e);
		return r ? [`${Y(n.at)} ${mm(r)}`] : [];
	});
}
function gm(e, t) {
	let n = e.events.value[0]?.at ?? new Date().toISOString(), r = [
		t,
		so(n),
		"",
		...hm(e),
		""
	].join("\r\n"), i = document.createElement("a");
	i.href = URL.createObjectURL(new Blob(["﻿", r], { type: "text/plain;charset=utf-8" })), i.download = `${J("copy.title", { day: mm(lo(n)) })}.txt`, i.click(), setTimeout(() => URL.revokeObjectURL(i.href), 1e4);
}
// src/chat/Conversation.tsx
function _m({ chat: e, title: t }) {
	let n = e.talk.value, r = e.ended.value !== "", i = r && !e.asks.value, a = e.place.number.value;
	return Z("section", {
		id: "chat",
		hidden: !n,
		"aria-label": t,
		children: [
			n && Z(rp, {
				talk: n,
				id: "log",
				customer: i ? "over" : (e, t) => n.say(e, { answer: t }),
				children: [
					Z(ap, { talk: n }),
					Z(od, {
						talk: n,
						id: "pending",
						onTakeBack: (t) => e.text.value = th(e.text.value, t)
					}),
					Z(rd, { talk: n }),
					e.ended.value === "token" && Z("p", {
						class: "event",
						children: J("refused.gone")
					})
				]
			}, n.session),
			Z("div", {
				id: "queue",
				class: "place",
				role: "status",
				hidden: a === null,
				children: [a !== null && Z("b", { children: a ? J("wait.place", { count: a }) : J("wait.moment") }), !!a && Z("p", {
					class: "soft",
					children: J("wait.more")
				})]
			}),
			Z(eh, { chat: e }),
			n && !i && Z(ic, {
				id: "text",
				formId: "composer",
				draft: e.text,
				focus: document.hasFocus(),
				before: Z(_u, { talk: n }),
				onSend: (t) => e.say(t),
				onTyping: (t, n) => e.typing(t, n)
			}),
			Z("div", {
				id: "after",
				hidden: !r,
				children: [Z($, {
					main: !0,
					id: "again",
					icon: ds,
					onClick: () => e.again(),
					children: J("menu.new")
				}), Z($, {
					icon: ls,
					onClick: () => n && gm(n, t),
					children: J("menu.save")
				})]
			})
		]
	});
}
function eh({ chat: e }) {
	let t = e.idle.left.value;
	return Z(x, { children: [Z("p", {
		id: "idle",
		class: "notice",
		role: "alert",
		hidden: t === null,
		children: t ? J("idle.left", { count: t }) : J("idle.over")
	}), Z("p", {
		class: "notice",
		role: "status",
		hidden: e.line.value !== "reconnecting",
		children: J("line.reconnecting")
	})] });
}
var th = (e, t) => e.trim() ? `${t}
${e}` : t, nh = new mi("localStorage", "holdfast."), rh = [
	"name",
	"email",
	"phone"
], ih = {
	text: "text",
	email: "email",
	phone: "tel",
	choice: "text",
	long: "text"
}, ah = {
	name: "name",
	email: "email",
	phone: "tel"
}, oh = () => [{
	name: "name",
	label: J("form.name"),
	kind: "text",
	required: !0,
	choices: []
}];
function sh(e, t) {
	let n = {};
	for (let { name: r, kind: i, required: a } of e) {
		let e = t[r]?.trim() ?? "";
		a && !e ? n[r] = J("form.missing") : i === "email" && e && !/^\S+@\S+\.\S+$/.test(e) && (n[r] = J("form.email"));
	}
	return n;
}
function ch({ chat: e, service: t, hidden: n }) {
	let r = H({}), i = t?.fields.length ? t.fields : oh(), a = e.view.value === "starting";
	return Z("form", {
		id: "welcome",
		class: "form",
		hidden: n,
		onSubmit: (t) => {
			if (t.preventDefault(), a) return;
			let n = t.currentTarget, o = new FormData(n), s = (e) => String(o.get(e) ?? ""), c = Object.fromEntries(i.map(({ name: e }) => [e, s(`field.${e}`)])), l = s("first");
			e.question.value = l, r.value = sh(i, c);
			let u = Object.keys(r.value)[0];
			if (u) return n.querySelector(`[name="field.${u}"]`)?.focus();
			let d = Object.entries(c).flatMap(([e, t]) => t.trim() ? [[e, t.trim()]] : []), f = c.name?.trim();
			e.begin({
				...f ? { nick: f } : {},
				text: l.trimEnd(),
				contact: Object.fromEntries(d.filter(([e]) => rh.includes(e))),
				data: Object.fromEntries(d.filter(([e]) => !rh.includes(e)).map(([e, t]) => [`customer.${e}`, t]))
			});
		},
		noValidate: !0,
		children: [
			Z(gs, {
				label: J("form.question"),
				id: "first",
				name: "first",
				lines: 3,
				value: e.question.value,
				onInput: ({ currentTarget: t }) => {
					e.question.value = t.value;
				}
			}),
			i.map((e) => Z(lh, {
				field: e,
				trouble: r.value[e.name]
			}, e.name)),
			Z("p", {
				id: "trouble",
				class: e.trouble.value ? "trouble" : "unseen",
				role: "alert",
				children: e.trouble.value || Object.values(r.value)[0]
			}),
			Z($, {
				type: "submit",
				main: !0,
				"aria-disabled": a,
				children: J(a ? "line.connecting" : "form.start")
			})
		]
	});
}
function lh({ field: e, trouble: t }) {
	let { name: n, label: r, kind: i, required: a, choices: o } = e, s = sc(nh, `field.${n}`), c = sp.value[n];
	return Z(gs, {
		label: r,
		hint: a ? "" : J("form.optional"),
		id: n === "name" ? "nick" : `field-${n}`,
		name: `field.${n}`,
		type: ih[i],
		autocomplete: ah[n] ?? "off",
		maxLength: n === "name" ? 128 : 1e3,
		"aria-required": a,
		trouble: t,
		value: s.value || c || "",
		...i === "long" ? { lines: 2 } : {},
		...i === "choice" ? {
			choices: o.map((e) => ({
				value: e,
				label: e
			})),
			none: J("form.choose")
		} : {},
		onInput: ({ currentTarget: e }) => {
			s.value = e.value;
		}
	});
}
// src/chat/Header.tsx
function uh({ chat: e, title: t }) {
	let n = e.partner.value, r = e.line.value;
	return Z("header", { children: [
		n && Z(_s, {
			name: n.nick ?? "",
			ours: !0
		}),
		Z("div", {
			class: "grow",
			children: [Z("h1", {
				id: "title",
				class: "cut",
				dir: "auto",
				children: n?.nick || t
			}), Z("p", {
				id: "line",
				class: "cut",
				role: "status",
				"data-state": r,
				children: r === "connected" && n ? `${t}, ${J("line.here")}` : r && r !== "reconnecting" ? J(`line.${r}`) : ""
			})]
		}),
		e.talk.value && Z(dh, {
			chat: e,
			title: t
		}),
		ho && Z($, {
			bare: !0,
			only: J("menu.close"),
			icon: es,
			onClick: () => lp("close")
		})
	] });
}
function dh({ chat: e, title: t }) {
	let n = H(!1), r = P(null), i = e.talk.value;
	N(() => {
		let e = (e) => {
			r.current?.contains(e.target) || (n.value = !1);
		};
		return document.addEventListener("pointerdown", e), document.addEventListener("focusin", e), () => {
			document.removeEventListener("pointerdown", e), document.removeEventListener("focusin", e);
		};
	}, []);
	let a = (e) => () => {
		n.value = !1, e();
	};
	return Z("div", {
		class: "menu",
		ref: r,
		onKeyDown: (e) => {
			e.key === "Escape" && n.value && (e.stopPropagation(), n.value = !1, r.current?.querySelector("button")?.focus());
		},
		children: [Z($, {
			bare: !0,
			only: J("menu.open"),
			icon: ts,
			"aria-expanded": n.value,
			onClick: () => {
				n.value = !n.value;
			}
		}), Z("div", {
			class: "items",
			hidden: !n.value,
			children: [
				Z($, {
					bare: !0,
					icon: ls,
					onClick: a(() => i && gm(i, t)),
					children: J("menu.save")
				}),
				Z($, {
					bare: !0,
					icon: hs,
					"aria-pressed": fp.value,
					onClick: () => {
						fp.value = !fp.value;
					},
					children: [J("menu.sound"), fp.value ? Z(ns, {}) : null]
				}),
				e.ended.value ? Z($, {
					bare: !0,
					icon: ds,
					onClick: a(() => e.again()),
					children: J("menu.new")
				}) : Z($, {
					bare: !0,
					id: "end",
					icon: us,
					onClick: a(() => e.end()),
					children: J("menu.end")
				})
			]
		})]
	});
}
function fh({ name: e, text: t, onClose: n }) {
	return Z("div", {
		class: "peek",
		children: [
			Z(_s, {
				name: e,
				ours: !0
			}),
			Z("button", {
				type: "button",
				class: "said",
				"aria-label": J("peek.open"),
				onClick: () => lp("open"),
				children: [Z("b", {
					dir: "auto",
					children: e
				}), Z("span", {
					dir: "auto",
					children: tu(t)
				})]
			}),
			Z($, {
				bare: !0,
				only: J("menu.close"),
				icon: us,
				onClick: n
			})
		]
	});
}
function ph({ service: e }) {
	var t;
	let n = e?.open === !1;
	return Z("div", {
		class: "hello",
		children: [
			Z("h2", { children: n ? (t = e.opens_at) ? co(Date.now(), t) === 0 ? J("form.opensToday", { time: Y(t) }) : J("form.opens", {
				day: lo(t),
				time: Y(t)
			}) : J("form.closed") : J("form.hello") }),
			e?.greeting && !n && Z("p", {
				dir: "auto",
				children: e.greeting
			}),
			Z("svg", {
				class: "wave",
				viewBox: "0 0 400 26",
				preserveAspectRatio: "none",
				"aria-hidden": "true",
				children: Z("path", { d: "M0 12c50 0 50 8 100 8s50-12 100-12 50 10 100 10 50-8 100-8v16H0z" })
			})
		]
	});
}
// src/chat/main.tsx
var mh = document.documentElement;
mh.classList.toggle("framed", ho), ["light", "dark"].includes(X.theme) && mh.classList.add(X.theme);
function hh() {
	let e = X.theme ? X.theme === "dark" : gh.matches;
	for (let [t, n] of Object.entries(ia(X.accent, e) ?? {})) mh.style.setProperty(t, n);
}
var gh = matchMedia("(prefers-color-scheme: dark)");
gh.addEventListener("change", hh), hh();
var _h = document.getElementById("page"), eg = new sm(), tg = R(null), ng = async function(e, t) {
	let n = ua(e, t);
	try {
		await Promise.all(sa.map((e) => e(n)));
	} catch {
		await Promise.all(sa.map((e) => e("en")));
	}
	K.value = e.find((e) => e.toLowerCase().startsWith(n)) ?? n, document.documentElement.lang = K.value, document.documentElement.dir = oa.includes(n) ? "rtl" : "ltr";
}([X.language, ...navigator.languages].filter(Boolean), eo), rg = async function(e) {
	let t = `v1/services/${encodeURIComponent(e)}?language=${encodeURIComponent(X.language || navigator.language)}`;
	try {
		return await ei(() => G("GET", t));
	} catch (e) {
		if (e instanceof W) return null;
		throw e;
	}
}(X.service).then((e) => {
	tg.value = e;
});
mh.classList.add("early"), Promise.race([Promise.all([ng, rg]), pr(500)]).then(() => mh.classList.remove("early")), _h && function(t, n) {
	var r, i, a, o;
	e.__ && e.__(t, n), n.nodeType == 9 && (n = n.documentElement), i = (r = t && 32 & t.__u) ? null : n.__k, n.__k = b(x, { children: [t] }), a = [], o = [], O(n, n.__k, i || f, f, n.namespaceURI, i ? null : n.firstChild ? g.call(n.childNodes) : null, a, i ? i.__e : n.firstChild, r, o), se(a, n.__k, o), n.__k.props.children = null;
}(Z(
	// src/chat/Page.tsx
	function({ chat: e, service: { value: t } }) {
		let n = X.title || pm(X.service, t?.title), r = e.view.value !== "talk", i = e.unread.value;
		document.title = i ? `(${i}) ${n}` : n;
		let a = op.value ? null : e.peek.value;
		return N(() => lp("unread", { count: i }), [i]), N(() => {
			document.documentElement.classList.toggle("peeks", !!a), lp("peek", { on: !!a });
		}, [!!a]), a ? Z(fh, {
			...a,
			onClose: () => e.peek.value = null
		}) : Z("main", {
			class: r ? "chat greets" : "chat",
			onKeyDown: (e) => {
				e.key === "Escape" && lp("close");
			},
			children: [
				Z(uh, {
					chat: e,
					title: n
				}),
				r && Z(ph, { service: t }),
				Z(ch, {
					chat: e,
					service: t,
					hidden: !r
				}),
				Z(_m, {
					chat: e,
					title: n
				})
			]
		});
	},
	{
		chat: eg,
		service: tg
	}
), _h), lp("ready");
var ig = () => {
	(document.hasFocus() && document.activeElement === document.body && matchMedia("(pointer: fine)").matches ? [...document.querySelectorAll("#text, #first")] : []).find((e) => e.offsetParent)?.focus();
};
window.addEventListener("focus", ig), ig(), B(() => lp("talking", { on: !!eg.talk.value && !eg.ended.value }));
