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
function C(e, t) {
	if (t != null) {
		for (var n; t < e.__k.length; t++) if ((n = e.__k[t]) && n.__e) return n.__e;
		if (typeof e.type != "function" || e.props.__P) return null;
	}
	return e.__ && C(e.__, e.__i + 1);
}
function w(t) {
	(8 & t.__g || (t.__g |= 8, r.push(t), a++)) && i == e.debounceRendering || ((i = e.debounceRendering) || queueMicrotask)(T);
}
function T() {
	try {
		for (var t, n, s, c, l, u, f, p = 1; r.length;) if (e.__k && e.__k(), r.length > p && r.sort(o), t = r.shift(), p = r.length, t && 8 & t.__g && (l = t.__P) && (c = (n = t.__v).__e, u = [], f = [], (s = _({ constructor: d }, n)).__v = n.__v + 1, e.vnode && e.vnode(s), k(l, s, n, t.__n, l.namespaceURI, 32 & n.__u ? [c] : null, u, c || C(n), 32 & n.__u, f), s.__v = n.__v, s.__.__k[s.__i] = s, oe(u, s, f), n.__ = n.__e = null, s.__e != c)) for (; (s = s.__) && s.__c && !s.props.__P;) s.__e = null, s.__k.some(function(e) {
			return e && (s.__e = e.__e);
		});
	} finally {
		(a = r.length) && (i || queueMicrotask)(T);
	}
}
function ee(e, t, n, r, i, a, o, s, c, l, u) {
	var d, m, g, _, v, y, b, x = r.__k || p;
	for (h(t) || (t = [t]), c = E(n, t, x, c, y = t.length), d = 0; d < y; d++) (g = n.__k[d]) != null && (m = ~g.__i && x[g.__i] || f, g.__i = d, b = k(e, g, m, i, a, o, s, c, l, u), _ = g.__e, (m.ref != g.ref || 8 & m.__u) && (m.ref && A(m.ref, null, g, m), g.ref && u.push(g.ref, g.__c || _, g)), v ||= _, !(4 & g.__u) || g.__v && c && c == m.__e && typeof g.type == "function" ? typeof g.type == "function" && b !== void 0 ? c = b : _ && (c = _.nextSibling) : c = D(g, c, e, !m.__v), m.__ && (m.__ = m.__e = null), g.__u &= -21);
	return n.__e = v, c;
}
function E(e, t, n, r, i) {
	var a, o, s, c, l, u, f, p, m, g = n.length, _ = g, v = 0, y = 0, S = e.__k = Array(i);
	for (a = 0; a < i; a++) (o = t[a]) != null && typeof o != "boolean" && typeof o != "function" ? (typeof o != "object" || o.constructor === String ? o = S[a] = b(null, o) : h(o) ? o = S[a] = b(x, { children: o }) : o.constructor === d && o.__b ? o = S[a] = b(o.type, o.props, o.key, o.ref, o.__v) : S[a] = o, c = a + v, o.__ = e, o.__b = e.__b + 1, s = null, ~(l = o.__i = O(o, n, c, _)) && (_--, (s = n[l]) && (s.__u |= 2)), s && s.__v ? (o.__u |= 16, l == c - 1 ? v-- : l == c + 1 ? v++ : l != c && (l > c ? v-- : v++, y = 1)) : (~l || (i > g ? v-- : i < g && v++), typeof o.type != "function" && (o.__u |= 4))) : S[a] = null;
	if (y) {
		for (u = [], f = [], a = 0; a < i; a++) if ((o = S[a]) && 16 & o.__u) {
			for (v = 0, p = u.length; v < p;) u[m = v + p >> 1] < o.__i ? v = m + 1 : p = m;
			u[v] = o.__i, f[a] = v + 1;
		}
		for (v = u.length; a--;) f[a] && (f[a] == v ? v-- : S[a].__u |= 4);
	}
	if (_) for (a = 0; a < g; a++) !(s = n[a]) || 2 & s.__u || (s.__e == r && (r = C(s)), ce(s, s));
	return r;
}
function D(e, t, n, r) {
	var i, a, o, s, c;
	if (typeof e.type == "function") {
		if (e.props.__P) return t;
		if (i = e.__k) for (a = 0; a < i.length; a++) (o = i[a]) && (o.__ = e, t = D(o, t, n, !1));
		return t;
	}
	for (t && !t.parentNode && (t = C(e)) && !t.parentNode && (t = null), s = e.__e, c = t; c && c.nodeType == 8;) c = c.nextSibling;
	for (s != c && (!r && n.moveBefore && s.parentNode ? n.moveBefore(s, t) : n.insertBefore(s, t || null)), t = s; (t &&= t.nextSibling) && t.nodeType == 8 && !t.data.startsWith("$s"););
	return t;
}
function O(e, t, n, r) {
	var i, a = e.key, o = e.type, s = t[n], c = s && !(2 & s.__u);
	if (s === null && a == null || c && a == s.key && o == s.type) return n;
	if (r > +!!c) {
		for (i = n - 1; i >= 0; i--) if ((s = t[i]) && !(2 & s.__u) && a == s.key && o == s.type) return i;
		for (i = n + 1; i < t.length; i++) if ((s = t[i]) && !(2 & s.__u) && a == s.key && o == s.type) return i;
	}
	return -1;
}
function te(e, t, n) {
	n ??= "", t[0] == "-" ? e.setProperty(t, n) : e[t] = n;
}
function ne(e, t, n, r, i) {
	var a, o;
	if (t == "style") {
		if (typeof n == "string") e.style.cssText = n;
		else {
			if (typeof r == "string" && (e.style.cssText = r = ""), r) for (t in r) n && t in n || te(e.style, t);
			if (n) for (t in n) r && n[t] === r[t] || te(e.style, t, n[t]);
		}
	} else if (t[0] == "o" && t[1] == "n") typeof n != "function" && (n = null), (e.__e ||= {})[t] = n, n && typeof r == "function" || (o = u[t] || (u[t] = re(t)), (e.__a ||= {})[t] = l, a = t != (t = t.replace(c, "$1")), (t = t.slice(2))[0] < "a" && (t = t.toLowerCase()), n ? e.addEventListener(t, o, a) : e.removeEventListener(t, o, a));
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
function re(t) {
	return function(n) {
		var r = this.__e;
		if (r) {
			if (r = r[t], n[s] == null) n[s] = l++;
			else if (n[s] < this.__a[t]) return;
			return r(e.event ? e.event(n) : n);
		}
	};
}
function k(t, n, r, i, a, o, s, c, l, u) {
	var f, m, h, g, y, b, w, T, E, D, O, te, ne, re, k, oe, A, j, M = n.type;
	if (n.constructor !== d) return null;
	128 & r.__u && (l = 32 & r.__u, f = r.__c.__z) && (n.__u |= l, m = o = [], f.nodeType == 8 ? c = ie(f, o) : o.push(f), c = o[0] || c), (f = e.__b) && f(n);
	e: if (typeof M == "function") {
		h = s.length;
		try {
			if (T = n.props, E = (f = M.prototype) && f.render, D = (f = M.contextType) && i[f.__c], O = f ? D ? D.props.value : f.__ : i, (g = r.__c) ? (n.__c = g, 2 & g.__g && (g.__g |= 1)) : (E ? n.__c = g = new M(T, O) : (n.__c = g = new S(T, O), g.constructor = M, g.render = le), D && D.sub(g), g.state || (g.state = {}), g.__n = i, g.__g |= 8, g.__h = [], g.__k = []), E && (g.__s || (g.__s = g.state), M.getDerivedStateFromProps && (g.__s == g.state && (g.__s = _({}, g.__s)), _(g.__s, M.getDerivedStateFromProps(T, g.__s)))), y = g.props, b = g.state, g.__v = n, r.__c) {
				if (T !== y && E && !M.getDerivedStateFromProps && g.componentWillReceiveProps && g.componentWillReceiveProps(T, O), n.__v == r.__v && !(8 & g.__g) || !(4 & g.__g) && g.shouldComponentUpdate && !1 === g.shouldComponentUpdate(T, g.__s, O)) {
					n.__v != r.__v && (g.props = T, g.state = g.__s, g.__g &= -9), n.__e = r.__e, n.__k = r.__k, n.__k.some(function(e) {
						e && (e.__ = n);
					}), p.push.apply(g.__h, g.__k), g.__k = [], g.__h.length && s.push(g), c = C(r);
					break e;
				}
				g.componentWillUpdate && g.componentWillUpdate(T, g.__s, O), E && g.componentDidUpdate && g.__h.push(function() {
					g.componentDidUpdate(y, b, w);
				});
			} else E && !M.getDerivedStateFromProps && g.componentWillMount && g.componentWillMount(), E && g.componentDidMount && g.__h.push(g.componentDidMount);
			g.context = O, g.props = T, g.__P = t, g.__g &= -5, te = e.__r, ne = E ? 1 : 25;
			do
				g.__g &= -9, te && te(n), f = g.render(g.props, g.state = g.__s, g.context);
			while (8 & g.__g && --ne);
			E && (p.push.apply(g.__h, g.__k), g.__k = []), g.state = g.__s, g.getChildContext && (i = _({}, i, g.getChildContext())), E && r.__c && g.getSnapshotBeforeUpdate && (w = g.getSnapshotBeforeUpdate(y, b)), re = f && f.type === x && f.key == null ? f.props.children : f, T.__P && (f = c, a = (t = T.__P).namespaceURI, l = o = null, r.props && r.props.__P != t && (r.__k.some(function(e) {
				e && ce(e, e);
			}), r.__k = null), c = r.__k && C(r, 0)), c = ee(t, re, n, r, i, a, o, s, c, l, u), T.__P && (n.__e = null, c = f), n.__u &= -161, m && m.some(v), g.__h.length && s.push(g), 1 & g.__g && (g.__g &= -4);
		} catch (t) {
			if (s.length = h, n.__v = null, l || o) {
				if (t && t.then) {
					if (n.__u |= 128 | l, o) {
						for (~(A = o.indexOf(c || void 0)) || (A = o.length); (j = o[A - 1]) && j.nodeType == 8;) A--;
						for (; A < o.length; A++) if (j = o[A]) {
							if (o[A] = null, k) {
								if (j == oe) break;
							} else {
								if (j.nodeType != 8) break;
								j.data.startsWith("$s") && (oe = ie(k = j));
							}
						}
					}
					if (!k) {
						for (; c && c.nodeType == 8 && c.nextSibling;) c = c.nextSibling;
						k = c;
					}
					(f = ie(k = n.__c.__z || (n.__c.__z = k))) ? (n.__e = k, c = f) : n.__e = c, c &&= c.nextSibling;
				} else o && o.some(v);
			} else n.__e = r.__e;
			n.__k ||= r.__k || [], n.__k.some(function(e) {
				e && (e.__ = n);
			}), t && t.then || ae(n), (f = r.__c) && f.__v != n && ((n.__c = f).__v = n), e.__e(t, n, r);
		}
	} else c = n.__e = se(r.__e, n, r, i, a, o, s, l, u, t);
	return (f = e.diffed) && f(n), c;
}
function ie(e, t) {
	if (e && e.nodeType == 8 && e.data.startsWith("$s")) for (var n = 1; e = e.nextSibling;) {
		if (e.nodeType == 8) {
			if (e.data.startsWith("$s")) n++;
			else if (e.data.startsWith("/$s") && !--n) return e;
		}
		t && t.push(e);
	}
}
function ae(e) {
	e && (e.__c && (e.__c.__g |= 4), e.__k && e.__k.some(ae));
}
function oe(t, n, r) {
	for (var i = 0; i < r.length;) A(r[i++], r[i++], r[i++]);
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
function se(t, n, r, i, a, o, s, c, l, u) {
	var d, p, h, _, y, b, x, S, w = r.props || f, T = n.props, E = n.type;
	if (E == "svg" ? a = "http://www.w3.org/2000/svg" : E == "math" ? a = "http://www.w3.org/1998/Math/MathML" : a ||= "http://www.w3.org/1999/xhtml", o) {
		for (d = 0; d < o.length; d++) if ((y = o[d]) && (E ? y.localName == E : y.nodeType == 3)) {
			t = y, o[d] = null;
			break;
		}
	}
	if (!t) {
		if (S = u.ownerDocument || document, !E) return S.createTextNode(T);
		t = S.createElementNS(a, E, T.is ? T : u), c &&= (e.__m && e.__m(n, o), !1), o = null;
	}
	if (E) {
		if (u = E == "template" && t.content || t, o = E == "textarea" && T.defaultValue != null ? null : o && g.call(u.childNodes), !c && o) for (w = {}, d = 0; d < t.attributes.length; d++) w[(y = t.attributes[d]).name] = y.value;
		for (d in w) y = w[d], d == "dangerouslySetInnerHTML" ? h = y : d == "children" || d in T || d == "value" && "defaultValue" in T || d == "checked" && "defaultChecked" in T || ne(t, d, null, y, a);
		for (d in T) y = T[d], d == "children" ? _ = y : d == "dangerouslySetInnerHTML" ? p = y : d == "value" ? b = y : d == "checked" ? x = y : c && typeof y != "function" || w[d] === y || ne(t, d, y, w[d], a);
		p ? (c || h && (p.__html == h.__html || p.__html == t.innerHTML) || (t.innerHTML = p.__html), n.__k = []) : (h && (t.textContent = ""), (E == "foreignObject" || a == "http://www.w3.org/1998/Math/MathML" && m.test(E)) && (a = "http://www.w3.org/1999/xhtml"), ee(u, _, n, r, i, a, o, s, o ? o[0] : r.__k && C(r, 0), c, l), o && o.some(v)), c && E != "textarea" || (d = "value", E == "progress" && b == null ? t.removeAttribute(d) : b == null || b === t[d] && (E != "progress" || b) || ne(t, d, b, w[d], a), d = "checked", x != null && x != t[d] && ne(t, d, x, w[d], a));
	} else w === T || c && t.data == T || (t.data = T);
	return t;
}
function A(t, n, r, i) {
	try {
		typeof t == "function" ? n ? n.__x = t(n) || 1 : (i &&= i.__c || i.__e) && (n = i.__x) && (i.__x = null, typeof n == "function" ? n() : t(null)) : t.current = n;
	} catch (t) {
		e.__e(t, r);
	}
}
function ce(t, n, r) {
	var i, a, o, s;
	if (e.unmount && e.unmount(t), !(i = t.ref) || i.current && i.current != t.__e || A(i, null, n, t), i = t.__c) {
		if (i.componentWillUnmount) try {
			i.componentWillUnmount();
		} catch (t) {
			e.__e(t, n);
		}
		i.__P = i.__n = null;
	}
	if (i = t.__k) for (s = 0; s < i.length; s++) i[s] && ce(i[s], n, typeof t.type != "function" || r && !t.props.__P);
	r || ((i = t.__c) && (i = i.__z) && (a = ie(i, o = [])) && (i == t.__e && o.some(v), v(a), v(i)), v(t.__e)), t.__e = t.__c = t.__ = null;
}
function le(e, t, n) {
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
	n && n != this.state || (n = this.__s = _({}, this.state)), typeof e == "function" && (e = e(_({}, n), this.props)), e && (_(n, e), this.__v && (t && this.__k.push(t), w(this)));
}, S.prototype.forceUpdate = function(e) {
	this.__v && (this.__g |= 4, e && this.__h.push(e), w(this));
}, S.prototype.render = x, r = [], a = 0, o = function(e, t) {
	return e.__v.__b - t.__v.__b;
}, s = Symbol(), c = /(PointerCapture)$|Capture$/i, l = 0, u = {};
// node_modules/preact/hooks/dist/hooks.mjs
var j, M, ue, de = Object.is, fe = 0, pe = [], me = [], N = e, he = N.__r, ge = N.diffed, _e = N.__c, et = N.unmount;
function tt(e) {
	var t = j++;
	N.__h && N.__h(M, t, fe || e), fe = 0;
	var n = M.__H || (M.__H = {
		__: [],
		__h: []
	});
	return n.__[t] || (n.__[t] = {});
}
function P(e, t) {
	var n = tt(3);
	!N.__s && ft(n.__H, t) && (n.__P = !0, n.__ = e, n.u = t, M.__H.__h.push(n));
}
function nt(e, t) {
	var n = tt(4);
	!N.__s && ft(n.__H, t) && (n.__P = !1, n.__ = e, n.u = t, M.__h.push(n));
}
function F(e) {
	return fe = 5, rt(function() {
		return { current: e };
	}, []);
}
function rt(e, t) {
	var n = tt(7);
	return ft(n.__H, t) && (n.__ = e(), n.__H = t), n.__;
}
function it() {
	for (var e = tt(11), t = M.__v; !e.__;) {
		var n = t.__c || t, r = n.__m || !t.__ && (n.__m = ["P0", 0]);
		r && (e.__ = r[0] + "-" + r[1]++), t = t.__;
	}
	return e.__;
}
function at(e) {
	for (var t, n = [], r = function() {
		try {
			ut(t);
		} catch (r) {
			e ? N.__e(r, { __: (t = t.__P) && t.__v }) : (t.__c = function() {
				throw r;
			}, n.push(t));
		}
	}; t = me.shift();) r();
	me = n;
}
function ot() {
	var e;
	do
		for (at(1); e = pe.shift();) {
			var t = e.__H;
			if (e.__P && t) try {
				t.__h.some(ut), t.__h.some(dt), t.__h = [];
			} catch (n) {
				t.__h = [], N.__e(n, e.__v);
			}
		}
	while (me.length);
}
N.__k = at, N.__r = function(e) {
	he && he(e);
	var t = e.__c, n = t.__H;
	n && (M == t ? t.__h = [] : (n.__h.some(ut), n.__h.some(dt)), n.__h = [], n.__.some(function(e) {
		e.__N && (e.__ = e.__N), e.u = e.__N = void 0;
	})), M = t, j = 0;
}, N.diffed = function(e) {
	ge && ge(e);
	var t = e.__c;
	t && t.__H && (t.__H.__h.length && lt(pe.push(t)), t.__H.__.some(function(e) {
		e.u && (e.__H = e.u);
	})), M = null;
}, N.__c = function(e, t) {
	t.some(function(e) {
		try {
			e.__h.some(ut), e.__h = e.__h.filter(function(e) {
				return !e.__ || dt(e);
			});
		} catch (t) {
			e.__h = [function() {
				throw t;
			}];
		}
	}), _e && _e(e, t);
}, N.unmount = function(e) {
	et && et(e);
	var t, n, r = e.__c;
	r && r.__H && (r.__H.__.some(function(r) {
		try {
			if (r.__P && r.__c) {
				if (n === void 0) {
					for (n = e.__; n && (!n.__c || !n.__c.__P);) n = n.__;
					n &&= n.__c;
				}
				r.__P = n, lt(me.push(r));
			} else ut(r);
		} catch (e) {
			t = e;
		}
	}), r.__H = void 0, t && N.__e(t, r.__v));
};
var st = typeof requestAnimationFrame == "function";
function ct(e) {
	var t = function() {
		clearTimeout(n), st && cancelAnimationFrame(r), setTimeout(e);
	}, n = setTimeout(t, 35), r = st && requestAnimationFrame(t);
}
function lt(e) {
	e != 1 && ue == N.requestAnimationFrame || ((ue = N.requestAnimationFrame) || ct)(ot);
}
function ut(e) {
	var t = e.__c;
	typeof t == "function" && (e.__c = void 0, t());
}
function dt(e) {
	e.__c = e.__();
}
function ft(e, t) {
	return !e || e.length != t.length || t.some(function(t, n) {
		return !de(t, e[n]);
	});
}
// node_modules/@preact/signals-core/dist/signals-core.module.js
var pt = Symbol.for("preact-signals");
function mt() {
	if (L > 1) L--;
	else {
		var e, t = !1;
		for ((function() {
			var e = an;
			for (an = void 0; e !== void 0;) {
				var t = e.S;
				if (t.v === e.v) for (var n = t.t; n !== void 0; n = n.x) n.i === e.i && (n.i = t.i);
				e = e.o;
			}
		})(); en !== void 0;) {
			var n = en;
			for (en = void 0, tn++; n !== void 0;) {
				var r = n.u;
				if (n.u = void 0, n.f &= -3, !(8 & n.f) && cn(n)) try {
					n.c();
				} catch (n) {
					t ||= (e = n, !0);
				}
				n = r;
			}
		}
		if (tn = 0, L--, t) throw e;
	}
}
function ht(e) {
	if (L > 0) return e();
	rn = ++nn, L++;
	try {
		return e();
	} finally {
		mt();
	}
}
var gt, I = void 0;
function _t(e) {
	var t = I, n = gt;
	gt = I = void 0;
	try {
		return e();
	} finally {
		I = t, gt = n;
	}
}
var en = void 0, L = 0, tn = 0, nn = 0, rn = 0, an = void 0, on = 0;
function sn(e) {
	if (I !== void 0) {
		var t = e.n;
		if (t === void 0 || t.t !== I) return t = {
			i: 0,
			S: e,
			p: I.s,
			n: void 0,
			t: I,
			e: void 0,
			x: void 0,
			r: t
		}, I.s !== void 0 && (I.s.n = t), I.s = t, e.n = t, 32 & I.f && e.S(t), t;
		if (t.i === -1) return t.i = 0, t.n !== void 0 && (t.n.p = t.p, t.p !== void 0 && (t.p.n = t.n), t.p = I.s, t.n = void 0, I.s.n = t, I.s = t), t;
	}
}
function R(e, t) {
	this.v = e, this.i = 0, this.n = void 0, this.t = void 0, this.l = 0, this.W = t?.watched, this.Z = t?.unwatched, this.name = t?.name;
}
R.prototype.brand = pt, R.prototype.h = function() {
	return !0;
}, R.prototype.S = function(e) {
	var t = this, n = this.t;
	n !== e && e.e === void 0 && (e.x = n, this.t = e, n === void 0 ? _t(function() {
		var e;
		(e = t.W) == null || e.call(t);
	}) : n.e = e);
}, R.prototype.U = function(e) {
	var t = this;
	if (this.t !== void 0) {
		var n = e.e, r = e.x;
		n !== void 0 && (n.x = r, e.e = void 0), r !== void 0 && (r.e = n, e.x = void 0), e === this.t && (this.t = r, r === void 0 && _t(function() {
			var e;
			(e = t.Z) == null || e.call(t);
		}));
	}
}, R.prototype.subscribe = function(e) {
	var t = this;
	return V(function() {
		var n = t.value;
		_t(function() {
			return e(n);
		});
	}, { name: "sub" });
}, R.prototype.valueOf = function() {
	return this.value;
}, R.prototype.toString = function() {
	return this.value + "";
}, R.prototype.toJSON = function() {
	return this.value;
}, R.prototype.peek = function() {
	var e = this;
	return _t(function() {
		return e.value;
	});
}, Object.defineProperty(R.prototype, "value", {
	get: function() {
		var e = sn(this);
		return e !== void 0 && (e.i = this.i), this.v;
	},
	set: function(e) {
		if (e !== this.v) {
			if (tn > 100) throw Error("Cycle detected");
			{
				let e = this;
				L !== 0 && tn === 0 && e.l !== rn && (e.l = rn, an = {
					S: e,
					v: e.v,
					i: e.i,
					o: an
				});
			}
			this.v = e, this.i++, on++, L++;
			try {
				for (var t = this.t; t !== void 0; t = t.x) t.t.N();
			} finally {
				mt();
			}
		}
	}
});
function z(e, t) {
	return new R(e, t);
}
function cn(e) {
	for (var t = e.s; t !== void 0; t = t.n) if (t.S.i !== t.i || !t.S.h() || t.S.i !== t.i) return !0;
	return !1;
}
function ln(e) {
	for (var t = e.s; t !== void 0; t = t.n) {
		var n = t.S.n;
		if (n !== void 0 && (t.r = n), t.S.n = t, t.i = -1, t.n === void 0) {
			e.s = t;
			break;
		}
	}
}
function un(e) {
	for (var t = e.s, n = void 0; t !== void 0;) {
		var r = t.p;
		t.i === -1 ? (t.S.U(t), r !== void 0 && (r.n = t.n), t.n !== void 0 && (t.n.p = r)) : n = t, t.S.n = t.r, t.r !== void 0 && (t.r = void 0), t = r;
	}
	e.s = n;
}
function B(e, t) {
	R.call(this, void 0, t), this.x = e, this.s = void 0, this.g = on - 1, this.f = 4;
}
B.prototype = new R(), B.prototype.h = function() {
	if (this.f &= -3, 1 & this.f) return !1;
	if ((36 & this.f) == 32 || (this.f &= -5, this.g === on)) return !0;
	if (this.g = on, this.f |= 1, this.i > 0 && !cn(this)) return this.f &= -2, !0;
	var e = I;
	try {
		ln(this), I = this;
		var t = this.x();
		(16 & this.f || this.v !== t || this.i === 0) && (this.v = t, this.f &= -17, this.i++);
	} catch (e) {
		this.v = e, this.f |= 16, this.i++;
	}
	return I = e, un(this), this.f &= -2, !0;
}, B.prototype.S = function(e) {
	if (this.t === void 0) {
		this.f |= 36;
		for (var t = this.s; t !== void 0; t = t.n) t.S.S(t);
	}
	R.prototype.S.call(this, e);
}, B.prototype.U = function(e) {
	if (this.t !== void 0 && (R.prototype.U.call(this, e), this.t === void 0)) {
		this.f &= -33;
		for (var t = this.s; t !== void 0; t = t.n) t.S.U(t);
	}
}, B.prototype.N = function() {
	if (!(2 & this.f)) {
		this.f |= 6;
		for (var e = this.t; e !== void 0; e = e.x) e.t.N();
	}
}, Object.defineProperty(B.prototype, "value", { get: function() {
	if (1 & this.f) throw Error("Cycle detected");
	var e = sn(this);
	if (this.h(), e !== void 0 && (e.i = this.i), 16 & this.f) throw this.v;
	return this.v;
} });
function dn(e, t) {
	return new B(e, t);
}
function fn(e) {
	var t = e.j;
	if (e.j = void 0, typeof t == "function") {
		L++;
		var n = I;
		I = void 0;
		try {
			t();
		} catch (t) {
			throw e.x = void 0, e.f &= -2, e.f |= 8, pn(e), t;
		} finally {
			I = n, mt();
		}
	}
}
function pn(e) {
	for (var t = e.s; t !== void 0; t = t.n) t.S.U(t);
	e.s = void 0, fn(e);
}
function mn(e) {
	if (I !== this) throw Error("Out-of-order effect");
	un(this), I = e, this.f &= -2;
	try {
		8 & this.f && pn(this);
	} finally {
		mt();
	}
}
function hn(e, t) {
	this.x = e, this.j = void 0, this.s = void 0, this.u = void 0, this.f = 32, this.name = t?.name, gt && gt.push(this);
}
hn.prototype.c = function() {
	var e = this.S();
	try {
		if (8 & this.f || this.x === void 0) return;
		var t = this.x();
		typeof t == "function" && (this.j = t);
	} finally {
		e();
	}
}, hn.prototype.S = function() {
	if (1 & this.f) throw Error("Cycle detected");
	this.f |= 1, this.f &= -9, fn(this), ln(this), L++;
	var e = I;
	return I = this, mn.bind(this, e);
}, hn.prototype.N = function() {
	2 & this.f || (this.f |= 2, this.u = en, en = this);
}, hn.prototype.d = function() {
	this.x = void 0, this.f |= 8, 1 & this.f || pn(this);
}, hn.prototype.dispose = function() {
	this.d();
};
function V(e, t) {
	var n = new hn(e, t);
	try {
		n.c();
	} catch (e) {
		throw n.d(), e;
	}
	var r = n.d.bind(n);
	return r[Symbol.dispose] = r, r;
}
// node_modules/@preact/signals/dist/signals.module.js
var gn, _n, er = typeof window < "u" && !!window.__PREACT_SIGNALS_DEVTOOLS__, tr = [];
V(function() {
	gn = this.N;
})();
function H(t, n) {
	e[t] = n.bind(null, e[t] || function() {});
}
function nr(e) {
	if (_n) {
		var t = _n;
		_n = void 0, t();
	}
	_n = e && e.S();
}
function rr(e) {
	var t = this, r = e.data, i = U(r);
	i.name = "ReactiveDom", i.value = r;
	var a = rt(function() {
		for (var e = t, r = t.__v; r = r.__;) if (r.__c) {
			r.__c.__$f |= 4;
			break;
		}
		var a = dn(function() {
			var e = i.value.value;
			return e === 0 ? 0 : !0 === e ? "" : e || "";
		}), o = dn(function() {
			return !Array.isArray(a.value) && !n(a.value);
		}), s = V(function() {
			if (this.N = sr, o.value) {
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
rr.displayName = "ReactiveTextNode", Object.defineProperties(R.prototype, {
	constructor: {
		configurable: !0,
		value: y(x, null).constructor
	},
	type: {
		configurable: !0,
		value: rr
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
}), H("__b", function(e, t) {
	if (nr(), typeof t.type == "string") {
		var n, r = t.props;
		for (var i in r) if (i !== "children") {
			var a = r[i];
			a instanceof R && (n || (t.__np = n = {}), n[i] = a, r[i] = a.peek());
		}
	}
	e(t);
}), H("__r", function(e, t) {
	if (e(t), t.type !== x) {
		nr();
		var n, r = t.__c;
		r && (r.__$f &= -2, (n = r.__$u) === void 0 && (r.__$u = n = function(e, t) {
			var n;
			return V(function() {
				n = this;
			}, { name: t }), n.c = e, n;
		}(function(e) {
			return function() {
				var t;
				er && ((t = this.y) == null || t.call(this)), e.__$f |= 1, e.setState({});
			};
		}(r), typeof t.type == "function" ? t.type.displayName || t.type.name : ""))), nr(n);
	}
}), H("__e", function(e, t, n, r) {
	nr(), e(t, n, r);
}), H("diffed", function(e, t) {
	nr();
	var n;
	if (typeof t.type == "string" && (n = t.__e)) {
		var r = t.__np, i = t.props, a = n.U;
		if (a) for (var o in a) {
			var s = a[o];
			s === void 0 || r && o in r || (s.d(), a[o] = void 0);
		}
		if (r) for (var c in a || (a = {}, n.U = a), r) {
			var l = a[c], u = r[c];
			l === void 0 ? (l = ir(n, c, u, i), a[c] = l) : l.o(u, i);
		}
	}
	e(t);
});
function ir(e, t, n, r) {
	var i = t in e && e.ownerSVGElement === void 0, a = z(n);
	return {
		o: function(e, t) {
			a.value = e, r = t;
		},
		d: V(function() {
			this.N = sr;
			var n = a.value.value;
			r[t] !== n && (r[t] = n, i ? e[t] = n : n != null && (!1 !== n || t[4] === "-") ? e.setAttribute(t, n) : e.removeAttribute(t));
		})
	};
}
H("unmount", function(e, t) {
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
}), H("__k", function(e) {
	return _t(e);
}), H("__h", function(e, t, n, r) {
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
function U(e, t) {
	return rt(function() {
		return z(e, t);
	}, []);
}
var ar = function(e) {
	queueMicrotask(function() {
		queueMicrotask(e);
	});
};
function or() {
	ht(function() {
		for (var e; e = tr.shift();) gn.call(e);
	});
}
function sr() {
	tr.push(this) === 1 && (e.requestAnimationFrame || ar)(or);
}
// src/i18n/customer/en.ts
var cr = {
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
}, W = z("en"), lr = [
	"ar",
	"fa",
	"he",
	"ur"
], ur = [], G = (e) => `⁨${e}⁩`;
function dr(e, t, { count: n = 0 }) {
	return e[new Intl.PluralRules(t).select(Number(n))] ?? e.other;
}
function fr(e, t) {
	for (let n of e) {
		let e = n.toLowerCase().split(/[-_]/)[0] ?? "";
		if (t.includes(e)) return e;
	}
	return "en";
}
// \0vite/preload-helper.js
var pr = (function() {
	let e = typeof document < "u" && document.createElement("link").relList;
	return e && e.supports && e.supports("modulepreload") ? "modulepreload" : "preload";
})(), mr = function(e, t) {
	return new URL(e, t).href;
}, hr = {}, gr = {}, _r = function(e) {
	return e.pathname.endsWith(".css");
}, ei = function(e, t, n) {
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
}, K = function(e, t, n) {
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
			t = mr(t, n);
			let i = (r = t, import.meta.resolve ? new URL(import.meta.resolve(r)) : new URL(r, import.meta.url)), o = _r(i);
			return ei(hr, i.href, () => {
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
				let t = o ? e.styles : e.all, n = o ? gr[i.href] : void 0;
				if (!n && t.has(i.href)) return;
				let r = document.createElement("link");
				if (r.rel = o ? "stylesheet" : pr, o || (r.as = "script"), r.crossOrigin = "", r.href = i.href, a && r.setAttribute("nonce", a), n && delete gr[i.href], n?.isConnected ? n.replaceWith(r) : document.head.appendChild(r), o) return new Promise((e, t) => {
					let n = (a) => {
						r.removeEventListener("load", n), r.removeEventListener("error", n), a.type === "error" ? (gr[i.href] = r, t(Error(`Unable to preload CSS for ${i}`))) : e(a);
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
}, ti = {
	ar: () => K(() => import("./customer-ar.js"), [], import.meta.url),
	de: () => K(() => import("./customer-de.js"), [], import.meta.url),
	es: () => K(() => import("./customer-es.js"), [], import.meta.url),
	fr: () => K(() => import("./customer-fr.js"), [], import.meta.url),
	it: () => K(() => import("./customer-it.js"), [], import.meta.url),
	ja: () => K(() => import("./customer-ja.js"), [], import.meta.url),
	nl: () => K(() => import("./customer-nl.js"), [], import.meta.url),
	pl: () => K(() => import("./customer-pl.js"), [], import.meta.url),
	pt: () => K(() => import("./customer-pt.js"), [], import.meta.url),
	tr: () => K(() => import("./customer-tr.js"), [], import.meta.url),
	zh: () => K(() => import("./customer-zh.js"), [], import.meta.url)
}, ni = ["en", ...Object.keys(ti)], q = function(e, t = {}) {
	let n = z({
		code: "en",
		texts: e
	});
	return ur.push(async (r) => {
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
		}(typeof o == "object" ? dr(o, i, r) : String(o), r, i);
	};
}(cr, ti), ri = [
	"byte",
	"kilobyte",
	"megabyte",
	"gigabyte"
];
function ii(e) {
	let t = e < 1e3 ? 0 : Math.min(3, Math.floor(Math.log2(e) / 10) || 1), n = e / 1024 ** t, r = {
		style: "unit",
		unit: ri[t] ?? "byte",
		unitDisplay: "short",
		maximumFractionDigits: +(n < 10)
	};
	return new Intl.NumberFormat(W.value, r).format(n);
}
// src/i18n/errors.ts
var ai = {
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
}, oi = ({ code: e, limit: t = 0 }) => q(e && ai[e] || "refused.other", { size: ii(t) }), si = new Map();
function ci(e, t) {
	let n = `${W.value} ${e}`, r = si.get(n);
	if (r) return r;
	let i = new Intl.DateTimeFormat(W.value, t);
	return si.set(n, i), i;
}
var J = (e) => ci("time", {
	hour: "numeric",
	minute: "2-digit"
}).format(new Date(e)), li = (e) => ci("full", {
	dateStyle: "full",
	timeStyle: "short"
}).format(new Date(e));
function ui(e, t) {
	let n = (e) => new Date(e).setHours(12, 0, 0, 0);
	return Math.round((n(t) - n(e)) / 864e5);
}
function di(e, t = Date.now()) {
	let n = ui(e, t);
	if (n === 0 || n === 1) return function(e) {
		let t = new Intl.RelativeTimeFormat(W.value, { numeric: "auto" }).format(e, "day");
		return t.charAt(0).toLocaleUpperCase(W.value) + t.slice(1);
	}(-n);
	let r = new Date(e).getFullYear() === new Date(t).getFullYear(), i = {
		weekday: "long",
		day: "numeric",
		month: "long"
	};
	return ci(r ? "day" : "year", r ? i : {
		...i,
		year: "numeric"
	}).format(new Date(e));
}
// src/transport/base.ts
var fi = import.meta.url, pi = new URL("..", fi);
function mi() {
	return Array.from(crypto.getRandomValues(new Uint8Array(16)), (e) => e.toString(16).padStart(2, "0")).join("");
}
var hi = (e) => 20 + Math.random() * Math.min(4e3, 100 * 2 ** e), gi = (e) => new Promise((t) => setTimeout(t, e)), _i = {
	skew: 0,
	sync(e) {
		let t = Date.parse(e ?? "") + 500 - Date.now();
		Number.isNaN(t) || (_i.skew = Math.abs(t) > 2e3 ? t : 0);
	},
	now() {
		return Date.now() + _i.skew;
	},
	secondsUntil(e) {
		return Math.max(0, Math.ceil((Date.parse(e) - _i.now()) / 1e3));
	}
};
// \0@oxc-project+runtime@0.163.0/helpers/esm/typeof.js
function ea(e) {
	"@babel/helpers - typeof";
	return ea = typeof Symbol == "function" && typeof Symbol.iterator == "symbol" ? function(e) {
		return typeof e;
	} : function(e) {
		return e && typeof Symbol == "function" && e.constructor === Symbol && e !== Symbol.prototype ? "symbol" : typeof e;
	}, ea(e);
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/toPrimitive.js
function ta(e, t) {
	if (ea(e) != "object" || !e) return e;
	var n;
	if (typeof Symbol < "u" && (n = e[Symbol.toPrimitive]) !== void 0) {
		var r = n.call(e, t || "default");
		if (ea(r) != "object") return r;
		throw TypeError("@@toPrimitive must return a primitive value.");
	}
	return (t === "string" ? String : Number)(e);
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/defineProperty.js
function Y(e, t, n) {
	return (t = function(e) {
		var t = ta(e, "string");
		return ea(t) == "symbol" ? t : t + "";
	}(t)) in e ? Object.defineProperty(e, t, {
		value: n,
		enumerable: !0,
		configurable: !0,
		writable: !0
	}) : e[t] = n, e;
}
// src/transport/http.ts
var na = (e) => e === 0 || e === 429 || e >= 500, ra = class extends Error {
	constructor(e, t, n) {
		let r = t?.detail || t?.title;
		super(r || (e ? `the server returned HTTP ${e}` : "the server cannot be reached")), Y(this, "status", void 0), Y(this, "code", void 0), Y(this, "details", void 0), Y(this, "retryAfterMs", void 0), this.status = e, this.details = t ?? {}, this.code = t?.code, this.retryAfterMs = Number(n) > 0 ? Number(n) * 1e3 : 0;
	}
	get retryable() {
		return na(this.status);
	}
};
function ia(e, { path: t = {}, query: n = {} }) {
	let r = new URL(`.${e.replace(/\{(\w+)\}/g, (e, n) => encodeURIComponent(t[n] ?? ""))}`, pi);
	return r.search = Object.entries(n).filter(([, e]) => (e ?? "") !== "").map((e) => e.map((e) => encodeURIComponent(e ?? "")).join("=")).join("&"), r;
}
async function aa(e, t = {}) {
	let { token: n, body: r, header: i, timeoutMs: a = 1e4 } = t, [o, s = ""] = e.split(" "), c, l;
	try {
		c = await fetch(ia(s, t), {
			method: o,
			headers: {
				...r === void 0 ? {} : { "Content-Type": "application/json" },
				...n ? { Authorization: `Bearer ${n}` } : {},
				...i
			},
			...r === void 0 ? {} : { body: JSON.stringify(r) },
			signal: AbortSignal.timeout(a)
		}), l = await c.text();
	} catch {
		throw new ra(0);
	}
	_i.sync(c.headers.get("Date"));
	let u = function(e) {
		try {
			return e ? JSON.parse(e) : null;
		} catch {
			return null;
		}
	}(l);
	if (c.ok) return u;
	throw new ra(c.status, u, c.headers.get("Retry-After"));
}
var oa = aa;
async function sa(e, t = () => {}) {
	for (let n = 0;; n += 1) try {
		return await e();
	} catch (e) {
		if (!(e instanceof ra) || !e.retryable) throw e;
		t(e), await gi(Math.max(e.retryAfterMs, hi(n)));
	}
}
// src/transport/socket.ts
var ca = {
	visible: 1500,
	hidden: 25e3
}, la = {
	first: 2e3,
	longest: 16e3
}, ua = {
	after: 15e3,
	longest: 3e3
}, da = class {
	constructor(e) {
		Y(this, "lastReceivedAt", 0), Y(this, "options", void 0), Y(this, "socket", null), Y(this, "opened", !1), Y(this, "stopped", !1), Y(this, "attempt", 0), Y(this, "lastActiveAt", Date.now()), Y(this, "pingSentAt", 0), Y(this, "pongTimeout", la.first), Y(this, "pingTimer", void 0), Y(this, "connectTimer", void 0), Y(this, "retryTimer", null), Y(this, "wake", () => {
			document.visibilityState === "visible" && this.probe();
		}), this.options = e;
	}
	start() {
		window.addEventListener("online", this.wake), document.addEventListener("visibilitychange", this.wake), this.pingTimer = setInterval(() => {
			this.open && !this.pingSentAt && Date.now() - this.lastReceivedAt > ca[document.visibilityState] && this.probe();
		}, 500), this.connect();
	}
	stop() {
		window.removeEventListener("online", this.wake), document.removeEventListener("visibilitychange", this.wake), clearInterval(this.pingTimer), this.retryTimer && clearTimeout(this.retryTimer), this.stopped = !0, this.closeSocket();
	}
	get open() {
		return this.socket?.readyState === WebSocket.OPEN && this.opened;
	}
	send(e) {
		return e.op !== "ping" && (this.lastActiveAt = Date.now()), this.open ? (this.socket?.send(JSON.stringify(e)), !0) : (this.retryTimer && this.connect(), !1);
	}
	probe() {
		if (this.retryTimer) return this.connect();
		if (!this.open) return;
		let e = Date.now(), t = this.socket;
		this.pingSentAt = e, this.send({ op: "ping" }), setTimeout(() => {
			this.pingSentAt = 0, this.socket !== t || this.lastReceivedAt >= e || (this.pongTimeout = Math.min(la.longest, this.pongTimeout * 2), this.drop());
		}, this.pongTimeout);
	}
	reconnect() {
		this.socket && this.drop();
	}
	connect() {
		this.retryTimer && clearTimeout(this.retryTimer), this.retryTimer = null;
		let e = new URL(this.options.path(), pi);
		e.protocol = e.protocol.replace("http", "ws");
		let { token: t } = this.options, n = new WebSocket(e, ["holdfast.v1", `bearer.${typeof t == "string" ? t : t()}`]);
		this.socket = n, this.opened = !1;
		let r = Math.min(8e3, 1e3 * 2 ** Math.max(0, this.attempt - 1));
		this.connectTimer = setTimeout(() => void this.drop(), r), n.onopen = () => this.onOpen(), n.onmessage = ({ data: e }) => this.receive(n, JSON.parse(e)), n.onclose = ({ code: e }) => void this.drop(e);
	}
	receive(e, t) {
		this.lastReceivedAt = Date.now(), this.pingSentAt && this.lastReceivedAt - this.pingSentAt < la.first && (this.pongTimeout = la.first), t.pong || (this.lastActiveAt = this.lastReceivedAt), t.resume ? this.migrate(e, Date.now() + t.resume.within_ms / 2) : this.options.onFrame(t);
	}
	migrate(e, t) {
		this.socket === e && (this.isBusy() && Date.now() < t ? setTimeout(() => this.migrate(e, t), 20) : (this.closeSocket(), this.options.onDisconnect(), this.connect()));
	}
	onOpen() {
		clearTimeout(this.connectTimer), this.attempt = 0, this.lastReceivedAt = Date.now(), this.opened = !0, this.options.onConnect();
	}
	closeSocket() {
		clearTimeout(this.connectTimer);
		let e = this.socket;
		this.socket = null, e && (e.onopen = e.onmessage = e.onclose = null, e.close());
	}
	isBusy() {
		return this.options.busy?.() ?? !1;
	}
	idleDelay() {
		return this.attempt === 1 && !this.isBusy() && Date.now() - this.lastActiveAt > ua.after ? Math.random() * ua.longest : 0;
	}
	async drop(e) {
		let t = this.opened;
		if (this.closeSocket(), this.opened = !1, t && this.options.onDisconnect(), e === 4001 || e === 4002) return this.stop(), this.options.onEnd(e);
		this.attempt += 1, !await (this.options.onLost?.(this.attempt) ?? !0) || this.stopped || this.socket || this.retryTimer || (this.retryTimer = setTimeout(() => this.connect(), hi(this.attempt) + this.idleDelay()));
	}
}, fa = 3e3, pa = (e) => `${e.seq} ${e.at} ${e.type}`, ma = 0;
function ha() {
	return ma = Math.max(ma + 1, Date.now() * 1e3);
}
var ga = class {
	constructor(e) {
		Y(this, "seq", 0), Y(this, "outbox", void 0), Y(this, "live", !1), Y(this, "options", void 0), Y(this, "knownSeq", void 0), Y(this, "inFlight", null), Y(this, "fingerprints", new Map()), Y(this, "unverified", !1), Y(this, "verifyFailed", !1), Y(this, "verifyTimer", void 0), Y(this, "slowTimer", void 0), this.options = e;
		let { name: t, store: n } = e;
		this.knownSeq = n.get(`${t}.seq`) ?? 0;
		let r = n.keys(`${t}.out.`).map((e) => n.get(e));
		this.outbox = r.filter((e) => e !== null).sort((e, t) => e.n - t.n);
	}
	resume() {
		let { seq: e, verifyFailed: t } = this;
		return this.verifyFailed = !1, this.unverified = e > 0 && !t, t ? e : Math.max(0, e - 1);
	}
	matchesHistory(e) {
		return e.seq > this.seq ? !this.unverified : (e.seq === this.seq && (this.unverified = !1), this.fingerprints.get(e.seq) === pa(e));
	}
	accept(e) {
		if (e.seq <= this.seq) return;
		this.seq = e.seq, this.fingerprints.set(e.seq, pa(e)), this.seq > this.knownSeq && (this.knownSeq = this.seq, this.options.store.set(`${this.options.name}.seq`, this.knownSeq));
		let t = this.outbox.find((t) => t.seq === e.seq || e.id && t.frame.id === e.id);
		this.options.onEvent(e), t && this.remove(t);
	}
	post(e) {
		let t = {
			...e,
			id: e.id ?? mi()
		};
		(e.op === "send" || e.op === "notice") && (t.after = this.knownSeq);
		let n = {
			n: ha(),
			at: new Date().toISOString(),
			frame: t,
			state: "sending"
		};
		return this.outbox.push(n), this.persist(n), this.changed(), this.live || this.options.onSlow?.(), t.id;
	}
	connected() {
		this.live = !0, clearTimeout(this.verifyTimer), this.verifyTimer = setTimeout(() => {
			this.unverified && (this.verifyFailed = !0, this.options.onUnverified());
		}, fa), this.sendNext();
	}
	get busy() {
		return this.live && this.inFlight !== null;
	}
	disconnected() {
		this.live = !1, this.inFlight = null, clearInterval(this.slowTimer);
	}
	acknowledge({ id: e, seq: t }) {
		this.clearInFlight(e);
		let n = this.outbox.find((t) => t.frame.id === e);
		n && (n.state = "sent", t !== void 0 && (n.seq = t), this.unpersist(n), n.frame.op !== "send" || t && t <= this.seq) && this.remove(n), this.changed();
	}
	reject(e) {
		if (e.code === "rewound") return this.rewind();
		let { id: t = "", status: n = 0, code: r, retry_ms: i = 0 } = e;
		this.clearInFlight(t);
		let a = this.outbox.find((e) => e.frame.id === t);
		if (!a || a.state === "sent") return this.changed();
		na(n) || r === "unknown" ? setTimeout(() => this.sendNext(), Math.max(i, 500 + Math.random() * 500)) : (a.state = "refused", a.refusal = e, a.frame.text ? this.persist(a) : this.unpersist(a), this.changed());
	}
	rewind() {
		this.disconnected(), this.seq = 0, this.knownSeq = 0, this.unverified = !1, this.fingerprints.clear(), this.options.store.remove(`${this.options.name}.seq`);
		for (let e of this.outbox.filter((e) => e.state !== "refused")) e.state = "sending", e.frame.after && (e.frame.after = 0), this.persist(e);
		this.options.onRewind();
	}
	remove(e) {
		this.clearInFlight(e.frame.id), this.unpersist(e), this.outbox = this.outbox.filter((t) => t.n !== e.n), this.changed();
	}
	dispose() {
		let { name: e, store: t } = this.options;
		this.disconnected(), clearTimeout(this.verifyTimer);
		for (let n of t.keys(`${e}.`)) t.remove(n);
	}
	sendNext() {
		if (!this.live || this.inFlight) return;
		let e = this.outbox.find((e) => e.state === "sending");
		e && (this.inFlight = e.frame.id, e.tried || (e.tried = !0, this.persist(e)), clearInterval(this.slowTimer), this.slowTimer = setInterval(() => this.options.onSlow?.(), 3e3), this.options.transmit(e.frame));
	}
	clearInFlight(e) {
		this.inFlight === e && (this.inFlight = null, clearInterval(this.slowTimer));
	}
	persist(e) {
		this.options.store.set(`${this.options.name}.out.${e.n}`, e);
	}
	unpersist(e) {
		this.options.store.remove(`${this.options.name}.out.${e.n}`);
	}
	changed() {
		this.options.onOutbox(this.outbox), this.sendNext();
	}
};
function _a(e, t) {
	if (t.event && !e.matchesHistory(t.event)) e.rewind();
	else if (t.event) e.accept(t.event);
	else if (t.ack) e.acknowledge(t.ack);
	else if (t.refused) e.reject(t.refused);
	else return !1;
	return !0;
}
// src/transport/customer.ts
var eo = {
	send: "POST /v1/sessions/{session}/messages",
	notice: "POST /v1/sessions/{session}/notices",
	typing: "POST /v1/sessions/{session}/typing",
	data: "POST /v1/sessions/{session}/data",
	leave: "POST /v1/sessions/{session}/leave",
	close: "POST /v1/sessions/{session}/close"
}, to = class {
	constructor(e) {
		Y(this, "options", void 0), Y(this, "socket", void 0), Y(this, "polling", !1), Y(this, "stopped", !1);
		let { thread: t, onState: n, onEnd: r } = e;
		this.options = e, this.socket = new da({
			path: () => `v1/sessions/${e.session}/ws?from=${t.resume()}`,
			token: e.token,
			onFrame: (e) => this.receive(e),
			onConnect: () => {
				this.polling = !1, n("connected"), t.connected();
			},
			onDisconnect: () => {
				t.disconnected(), n("reconnecting");
			},
			onEnd: (e) => r(e === 4001 ? "token" : "over"),
			onLost: (e) => this.onLost(e),
			busy: () => t.busy
		});
	}
	start() {
		this.options.onState("connecting"), this.socket.start();
	}
	stop() {
		this.stopped = !0, this.polling = !1, this.socket.stop(), this.options.thread.disconnected();
	}
	reconnect() {
		this.polling ? this.options.thread.connected() : this.socket.reconnect();
	}
	probe() {
		this.socket.probe();
	}
	transmit(e) {
		this.polling ? this.post(e) : this.socket.send(e);
	}
	receive(e) {
		e.typing ? this.options.onTyping(e.typing) : _a(this.options.thread, e);
	}
	async onLost(e) {
		if (this.polling) return gi(3e4).then(() => !0);
		if (this.options.onState("reconnecting"), e < 3 || e % 3 != 0) return !0;
		try {
			await this.fetch(0);
		} catch (e) {
			return !this.stopIfFatal(e);
		}
		return this.poll(), !0;
	}
	stopIfFatal(e) {
		return !(e instanceof ra) || ![
			401,
			403,
			404,
			410
		].includes(e.status) ? !1 : (this.stop(), this.options.onEnd(e.status === 410 ? "over" : "token"), !0);
	}
	async fetch(e) {
		let { session: t, thread: n, token: r } = this.options, i = {
			from: n.seq,
			wait: e,
			limit: 500
		}, a = await oa("GET /v1/sessions/{session}/events", {
			token: r,
			path: { session: t },
			query: i,
			timeoutMs: (e + 10) * 1e3
		}).catch((e) => {
			throw e.code === "rewound" && n.rewind(), e;
		});
		for (let e of a.events) n.accept(e);
	}
	async poll() {
		let { thread: e, onState: t } = this.options;
		this.polling = !0, t("connected"), e.connected();
		for (let e = 0; this.polling && !this.stopped;) {
			try {
				await this.fetch(20), e = 0;
			} catch (n) {
				if (this.stopIfFatal(n)) return;
				e += 1, t("reconnecting"), await gi(hi(e));
			}
			e === 0 && this.polling && t("connected");
		}
	}
	async post({ op: e, ...t }) {
		let { session: n, thread: r, token: i } = this.options, { id: a } = t;
		try {
			let o = await aa(eo[e] ?? "", {
				token: i,
				path: { session: n },
				body: t
			});
			a && r.acknowledge({
				...o,
				id: a
			});
		} catch (e) {
			if (!a || !(e instanceof ra)) return;
			let { status: t, code: n, message: i, retryAfterMs: o } = e;
			r.reject({
				...e.details,
				id: a,
				status: t,
				code: n,
				detail: i,
				retry_ms: o
			});
		}
	}
};
// src/transport/store.ts
function no() {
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
var ro = class {
	constructor(e, t) {
		Y(this, "prefix", void 0), Y(this, "area", void 0), this.prefix = t;
		let n;
		try {
			(n = window[e]).getItem("probe");
		} catch {
			n = no();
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
}, io = (e) => `#${e.map((e) => Math.round(e).toString(16).padStart(2, "0")).join("")}`;
function ao(e) {
	let [t, n, r] = e.map((e) => {
		let t = e / 255;
		return t <= .04045 ? t / 12.92 : ((t + .055) / 1.055) ** 2.4;
	});
	return .2126 * t + .7152 * n + .0722 * r;
}
function oo(e, t) {
	let [n, r] = [ao(e), ao(t)].sort((e, t) => t - e);
	return (n + .05) / (r + .05);
}
var so = [
	255,
	255,
	255
], co = [
	0,
	0,
	0
], lo = (e, t, n) => e.map((e, r) => e + ((t[r] ?? 0) - e) * n);
function uo(e, t) {
	let n = ao(t) > .4 ? co : so;
	for (let r = 0; r < 1; r += .04) {
		let i = lo(e, n, r);
		if (oo(i, t) >= 4.6) return i;
	}
	return n;
}
function fo(e, t) {
	let n = function(e) {
		let t = /^#?([0-9a-f]{3}|[0-9a-f]{6})$/i.exec(e.trim())?.[1], n = t?.match(t.length === 3 ? /./g : /../g);
		return n ? n.map((e) => Number.parseInt(e.repeat(3 - e.length), 16)) : null;
	}(e);
	if (!n) return null;
	let r = t ? [
		31,
		41,
		44
	] : so, i = uo(n, r), a = uo(n, so), o = oo(i, so) >= 4.5 ? so : co;
	return {
		"--accent": io(i),
		"--on-accent": io(o),
		"--call": io(a),
		"--on-call": io(so),
		"--mine": io(lo(n, r, .84))
	};
}
// src/chat/asked.ts
var po = new URLSearchParams(location.search), mo = new URLSearchParams(location.hash.slice(1)), ho = mo.get("invitation"), go = mo.get("session"), X = {
	service: po.get("service") || "support",
	title: po.get("title") ?? "",
	language: po.get("language") ?? "",
	accent: po.get("accent") ?? "",
	theme: po.get("theme") ?? "",
	invited: ho && go ? {
		invitation: ho,
		session: go
	} : null
}, _o = window.parent !== window, es = Symbol.for("pv"), ts = 0;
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
		constructor: es,
		__v: --ts,
		__i: -1,
		__u: 0
	};
	return (a || o) && (u.__source = a, u.__self = o), e.vnode && e.vnode(u), u;
}
// src/ui/icons.tsx
var Q = (e) => ({ size: t, mirror: n, class: r }) => Z("svg", {
	class: `icon ${t ?? ""} ${n ? "turn" : ""} ${r ?? ""}`,
	viewBox: "0 0 16 16",
	"aria-hidden": "true",
	children: e()
}), ns = Q(() => Z("path", { d: "M4.5 6.3 8 9.8l3.5-3.5" })), rs = Q(() => Z("path", {
	d: "M3.5 8h0M8 8h0M12.5 8h0",
	"stroke-width": "2"
})), is = Q(() => Z("path", { d: "M3.3 8.6l3 3 6.4-7.2" })), as = Q(() => Z("path", { d: "M6.3 4.2A6.5 6.5 0 0 1 8 4c3.9 0 6.2 4 6.2 4a11 11 0 0 1-1.7 2.1M4 5.3A10.5 10.5 0 0 0 1.8 8S4.1 12 8 12c1 0 1.9-.3 2.7-.6M2.5 2.5l11 11" })), os = Q(() => Z("path", { d: "M1.3 8.6l3 3L10.5 4.4M7.6 10.9l.7.7L14.7 4.4" })), ss = Q(() => Z(x, { children: [Z("circle", {
	cx: "8",
	cy: "8",
	r: "5.8"
}), Z("path", { d: "M8 4.8V8l2.2 1.4" })] })), cs = Q(() => Z("path", { d: "M6.3 4.5 9.8 8l-3.5 3.5" })), ls = Q(() => Z("path", { d: "M13 7.5 8 12.6a3 3 0 0 1-4.3-4.3l5.3-5.2a2 2 0 0 1 2.9 2.9L6.7 11a1 1 0 0 1-1.4-1.4L9.8 5" })), us = Q(() => Z(x, { children: [Z("circle", {
	cx: "8",
	cy: "8",
	r: "5.8"
}), Z("path", { d: "M2.2 8h11.6M8 2.2c3.2 3.4 3.2 8.2 0 11.6M8 2.2c-3.2 3.4-3.2 8.2 0 11.6" })] })), ds = Q(() => Z("path", { d: "M8 2.5v7M5 6.8l3 3 3-3M3 13h10" })), fs = Q(() => Z("path", { d: "M4 4l8 8M12 4l-8 8" })), ps = Q(() => Z("path", { d: "M4 2.8h8A2.2 2.2 0 0 1 14.2 5v4.3a2.2 2.2 0 0 1-2.2 2.2H8.2L4.8 14v-2.5H4a2.2 2.2 0 0 1-2.2-2.2V5A2.2 2.2 0 0 1 4 2.8z" })), ms = Q(() => Z("path", { d: "M8 13V3.5M4 7.5l4-4 4 4" })), hs = Q(() => Z(x, { children: [Z("rect", {
	x: "3",
	y: "5.5",
	width: "10",
	height: "7.5",
	rx: "2"
}), Z("path", { d: "M8 5.5V2.8M6 9.2h0M10 9.2h0" })] })), gs = Q(() => Z("path", { d: "M4 2h5l3.5 3.5V14H4zM9 2v3.5h3.5" })), _s = Q(() => Z("path", { d: "M4 11V7.5a4 4 0 0 1 8 0V11l1 1.5H3zM7 14.5h2" }));
// src/ui/index.tsx
function $({ primary: e, bare: t, small: n, icon: r, iconLabel: i, children: a, class: o, ...s }) {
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
function ec({ label: e, hint: t, error: n, lines: r, choices: i, emptyLabel: a, id: o, class: s, ...c }) {
	let l = it(), u = o ?? l, d = n ? `${u}-trouble` : void 0, f = {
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
function tc({ name: e, highlighted: t, icon: n, class: r }) {
	let i = [...(e ?? "").trim()][0]?.toLocaleUpperCase();
	return Z("span", {
		class: `face ${t ? "ours" : ""} ${r ?? ""}`,
		"aria-hidden": "true",
		children: n ? Z(n, {}) : i
	});
}
// src/conversation/composer/typing.ts
var nc = 1e3, rc = 5e3, ic = class {
	constructor(e) {
		Y(this, "notify", void 0), Y(this, "sentAt", -1e3), Y(this, "isOn", !1), Y(this, "idleTimer", void 0), Y(this, "sendTimer", void 0), this.notify = e;
	}
	typed(e) {
		if (!e) return this.stop();
		clearTimeout(this.idleTimer), clearTimeout(this.sendTimer), this.idleTimer = setTimeout(() => this.stop(), rc), this.sendTimer = setTimeout(() => this.send(e), Math.max(0, this.sentAt + nc - performance.now()));
	}
	stop() {
		clearTimeout(this.idleTimer), clearTimeout(this.sendTimer), this.isOn && (this.isOn = !1, this.sentAt = -1e3, this.notify(!1, ""));
	}
	send(e) {
		this.isOn = !0, this.sentAt = performance.now(), this.notify(!0, e);
	}
}, ac = typeof CSS < "u" && CSS.supports?.("field-sizing", "content");
function oc(e) {
	let { draft: t, onSend: n, onTyping: r, onKey: i, before: a, after: o, focus: s } = e, c = F(null), l = F(r);
	l.current = r;
	let u = rt(() => new ic((e, t) => l.current?.(e, t)), []), d = t.value;
	nt(() => {
		let { current: e } = c;
		e && (e.value !== d && (e.value = d), ac || (e.style.height = "auto", e.style.height = `${e.scrollHeight}px`));
	}, [d]), P(() => (s && !document.activeElement?.closest("[popover]") && c.current?.focus(), () => u.stop()), []);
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
				"aria-label": e.label ?? q("write.label"),
				placeholder: e.hint ?? q("write.hint"),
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
				primary: !0,
				iconLabel: q("write.send"),
				icon: ms,
				class: "send"
			})
		]
	});
}
// src/conversation/composer/draft.ts
var sc = new Map(), cc = new ro("sessionStorage", "holdfast.tab.");
function lc(e, t) {
	let n = e.prefix + t, r = sc.get(n);
	if (r) return r;
	let i = z(cc.get(n) ?? e.get(t) ?? "");
	return V(() => {
		cc.set(n, i.value), i.value ? e.set(t, i.value) : e.remove(t);
	}), sc.set(n, i), i;
}
// src/conversation/content/answers.ts
function uc({ type: e, items: t }) {
	return (e === "cards" ? t.flatMap(({ actions: e = [] }) => e.filter(({ url: e }) => !e)) : t).map(({ id: e = "", title: t = "" }) => ({
		id: e,
		title: t
	}));
}
function dc(e, { picked: t = [], values: n = {} }) {
	let r = uc(e).filter(({ id: e }) => t.includes(e)), i = e.items.filter(({ id: e }) => e && n[e]);
	return [...r.length ? [r.map(({ title: e }) => e).join(", ")] : [], ...i.map(({ id: e = "", title: t = "" }) => `${t}: ${n[e]}`)].join("\n");
}
function fc(e, { items: t }) {
	let n = new Set(t.map(({ title: e }) => e?.trim().toLowerCase()).filter(Boolean)), r = e.split("\n"), i = (e) => {
		let t = e.trim().toLowerCase();
		return !t || n.has(t) || n.has(t.replace(/^(\d+|[-*•])[.):]?\s*/, ""));
	}, a = r.findLastIndex((e) => !i(e));
	return a < 0 ? e : r.slice(0, a + 1).join("\n");
}
function pc(e, t) {
	let n = [];
	for (let r of e) {
		let e = t(r), i = n.at(-1);
		i?.[0] === e ? i[1].push(r) : n.push([e, [r]]);
	}
	return n;
}
// src/conversation/text/links.ts
var mc = String.raw`(?:https?://|www\.)[\p{L}\p{M}\p{N}!#-;=?-_{-~]+`, hc = String.raw`\p{sc=Latin}\d`, gc = `[${hc}-]{1,63}`, _c = String.raw`[${hc}][${hc}._%+'-]{0,63}@(?:${gc}\.){1,8}\p{sc=Latin}{2,24}`, el = RegExp(`(${mc})|${_c}`, "giu"), tl = String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}]`, nl = new RegExp(String.raw`[a-z\d]/?を|[a-z\d][.,:;!?)]?${tl}`, "iu"), rl = 200, il = {
	")": "(",
	"]": "[",
	"}": "{"
};
function al(e) {
	let t = nl.exec(e), n = t ? t.index + t[0].replace(/[^!-~]+$/, "").length : e.length, r = e.search(/[,;|](?:https?:\/\/|www\.)/i);
	r >= 0 && (n = Math.min(n, r));
	let i = [];
	for (let t = 0; t < n; t += 1) {
		let r = e.charAt(t);
		"([{".includes(r) ? i.push({
			bracket: r,
			at: t
		}) : il[r] && i.pop()?.bracket !== il[r] && (n = t);
	}
	for (n = Math.min(n, i[0]?.at ?? n); n > 0 && ".,:;!?'*".includes(e.charAt(n - 1));) --n;
	return e.slice(0, n);
}
function ol(e) {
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
var sl = /(?:[\p{L}\p{M}\p{N}-]{1,63}\.){1,8}\p{L}[\p{L}\p{M}\p{N}-]{1,62}|\d{1,3}(?:\.\d{1,3}){3}/gu, cl = /^[^.]+\.(?:pdf|docx?|xlsx?|pptx?|csv|txt|html?|php|json|js|png|jpe?g|gif)$/, ll = (e) => new URL(ol(e) ?? "about:blank").hostname.replace(/^www\./, "");
function ul(e, t) {
	let { protocol: n, pathname: r } = new URL(t), i = n === "mailto:", a = e.normalize("NFKC").replace(/\p{Cf}/gu, "").toLowerCase(), o = r.toLowerCase();
	if (i && a.match(new RegExp(_c, "gu"))?.some((e) => e !== o)) return !0;
	let s = ll(i ? `https://${o.split("@").at(-1)}` : t);
	return !i && dl(a).some((e) => typeof e != "string" && ll(e.href) !== s) ? !0 : ((i ? a.replaceAll(o, " ") : a).replace(/(\.\p{L}{2,24})\/\S*/gu, "$1").match(sl) ?? []).some((e) => !cl.test(e) && !`.${s}`.endsWith(`.${ll(`https://${e}`)}`));
}
function dl(e) {
	let t = [], n = 0;
	el.lastIndex = 0;
	for (let r = 0; r < rl; r += 1) {
		let r = el.exec(e);
		if (!r) break;
		let i = r[1] ? al(r[1]) : r[0], a = /^www/i.test(r[1] ?? "") && (/\w/.test(e.charAt(r.index - 1)) || !/\..+\../.test(i)) ? null : ol(r[1] ? i : `mailto:${i.replaceAll("%", "%25")}`);
		a && (t.push(e.slice(n, r.index), {
			text: i,
			href: a
		}), n = r.index + i.length, el.lastIndex = n);
	}
	return [...t, e.slice(n)].filter(Boolean);
}
// src/conversation/text/Text.tsx
var fl = z(null), pl = 8, ml;
async function hl() {
	for (let e = 0; e < pl && !fl.peek(); e += 1) {
		let t = new URL(`assets/markdown.js${e ? `?retry=${Date.now()}` : ""}`, pi).href;
		try {
			fl.value = await import(t);
		} catch {
			await gi(hi(e));
		}
	}
	ml = void 0;
}
function gl({ href: e, dir: t, children: n }) {
	return Z("a", {
		href: e,
		title: e,
		dir: t,
		target: "_blank",
		rel: "noopener noreferrer nofollow",
		children: n
	});
}
function _l({ text: e }) {
	return Z(x, { children: rt(() => dl(e), [e]).map((e, t) => typeof e == "string" ? e : Z(gl, {
		href: e.href,
		dir: "ltr",
		children: e.text
	}, t)) });
}
function eu(e, t = !1) {
	if (typeof e == "string") return t ? e : Z(_l, { text: e });
	let { tag: n, children: r, value: i } = e, a = n === "a" && !t ? ol(e.href ?? "") : null;
	if (n === "hr") return Z("hr", {});
	if (a && ul(nu(e), a)) {
		let t = Z(gl, {
			href: a,
			dir: "ltr",
			children: a.replace(/^mailto:/, "")
		});
		return [
			nu(e),
			" (",
			t,
			")"
		];
	}
	let o = r.map((e) => eu(e, t || a !== null));
	return a ? Z(gl, {
		href: a,
		children: o
	}) : n === "a" ? t || !e.href || e.href === nu(e) ? o : [o, ` (${e.href})`] : y(n, n === "code" || n === "pre" ? { dir: "ltr" } : { value: i }, o);
}
function tu({ text: e, markdown: t }) {
	let n = t ? fl.value?.parse : void 0;
	return Z("div", {
		class: "text",
		dir: "auto",
		children: rt(() => n?.(e)?.map((e) => eu(e)) ?? Z(_l, { text: e }), [e, n])
	});
}
var nu = (e) => typeof e == "string" ? e : e.children.map(nu).join("") + ([
	"p",
	"li",
	"pre"
].includes(e.tag) ? " " : ""), ru = (e) => fl.value?.parse(e)?.map(nu).join("").trim() ?? e;
// src/conversation/content/Choices.tsx
function iu({ content: e, given: t, pick: n }) {
	let { type: r, items: i, multiple: a, button: o } = e, s = pc(i, ({ section: e = "" }) => e), c = (e) => s.map(([t, n]) => Z("div", {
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
			t.length && su(() => n({ picked: t }))(e);
		},
		children: [c((e) => Z("label", {
			class: "reply",
			children: [Z("input", {
				type: "checkbox",
				name: "picked",
				value: e.id
			}), Z(au, { item: e })]
		}, e.id)), Z($, {
			type: "submit",
			primary: !0,
			children: o || q("write.send")
		})]
	}) : Z("div", {
		class: "rich",
		children: c((e) => Z("button", {
			type: "button",
			class: "reply",
			onClick: su(() => n({ picked: [e.id ?? ""] })),
			children: [Z(au, { item: e }), Z(cs, { mirror: !0 })]
		}, e.id))
	}) : Z(x, { children: c((e) => Z(ou, {
		item: e,
		isPicked: !!t?.picked?.includes(e.id ?? "")
	}, e.id)) });
}
var au = ({ item: { title: e, text: t } }) => Z("span", {
	class: "grow",
	dir: "auto",
	children: [Z("b", { children: e }), t && Z("span", {
		class: "soft",
		children: t
	})]
});
function ou({ item: e, isPicked: t }) {
	return Z("span", {
		class: `reply ${t ? "picked" : ""}`,
		dir: "auto",
		title: e.text,
		children: [t && Z(is, { size: "small" }), e.title]
	});
}
var su = (e) => ({ currentTarget: t }) => {
	let n = t instanceof Element ? t.closest(".roll") : null;
	e(), n?.focus({ preventScroll: !0 });
};
// src/conversation/content/Links.tsx
function cu({ content: e, pictures: t }) {
	return Z("div", {
		class: "rich",
		children: e.items.map(({ title: n, text: r, image: i, url: a, file: o }, s) => Z("div", {
			class: "slide",
			children: [
				t && Z(fu, { url: i ?? (e.type === "media" ? a : void 0) }),
				a ? Z(du, {
					url: a,
					title: n || uu(a)
				}) : Z(lu, {
					title: n,
					file: o
				}),
				r && Z("span", {
					class: "soft",
					dir: "auto",
					children: Z(_l, { text: r })
				})
			]
		}, s))
	});
}
var lu = ({ title: e, file: t }) => Z("span", {
	class: "row",
	"data-file": t,
	children: [Z(gs, {}), Z("b", {
		dir: "auto",
		children: e
	})]
}), uu = (e) => {
	let t = ol(e);
	return t ? new URL(t).host : e;
};
function du({ url: e, title: t }) {
	return /^https:\/\//i.test(e) ? Z("a", {
		class: "reply",
		href: e,
		target: "_blank",
		rel: "noopener noreferrer nofollow",
		title: e,
		children: [
			Z(us, { size: "small" }),
			Z("span", {
				class: "grow",
				dir: "auto",
				children: t
			}),
			Z(cs, { mirror: !0 })
		]
	}) : Z("span", {
		dir: "auto",
		children: t
	});
}
function fu({ url: e }) {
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
// src/conversation/content/Fields.tsx
var pu = {
	email: "email",
	phone: "tel",
	date: "date"
}, mu = {
	email: "email",
	phone: "tel"
}, hu = ({ at: e = "", minutes: t }) => t ? `${J(e)} – ${J(Date.parse(e) + t * 6e4)}` : J(e), gu = {
	quick_replies: iu,
	list: iu,
	time: function({ content: e, given: t, pick: n }) {
		return Z("div", {
			class: "rich",
			children: pc(e.items, ({ at: e = "" }) => di(e)).map(([e, r]) => Z("div", {
				class: "picks times",
				role: "group",
				"aria-label": e,
				children: [Z("b", {
					class: "section",
					children: e
				}), r.map((e) => n ? Z("button", {
					type: "button",
					class: "reply",
					title: li(e.at ?? ""),
					onClick: su(() => n({ picked: [e.id ?? ""] })),
					children: hu(e)
				}, e.id) : Z(ou, {
					item: { title: hu(e) },
					isPicked: !!t?.picked?.includes(e.id ?? "")
				}, e.id))]
			}, e))
		});
	},
	cards: 
	// src/conversation/content/Cards.tsx
	function({ content: e, given: t, pick: n, pictures: r }) {
		return Z("ul", {
			class: "deck",
			children: e.items.map(({ title: e, text: i, image: a, actions: o = [] }, s) => Z("li", {
				class: "slide",
				children: [
					r && Z(fu, { url: a }),
					Z("b", {
						dir: "auto",
						children: e
					}),
					i && Z("span", {
						class: "soft",
						dir: "auto",
						children: Z(_l, { text: i })
					}),
					o.map(({ id: e = "", title: r = "", url: i }) => i ? Z(du, {
						url: i,
						title: r
					}, r) : n ? Z("button", {
						type: "button",
						class: "reply",
						onClick: su(() => n({ picked: [e] })),
						children: r
					}, e) : Z(ou, {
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
				Object.keys(r).length && su(() => n({ values: r }))(e);
			},
			children: [r.map(({ id: e = "", title: t, text: n, input: r = "text", required: i = !1, choices: a }) => Z(ec, {
				name: e,
				label: t,
				hint: n ?? (i ? void 0 : q("form.optional")),
				required: i,
				type: pu[r] ?? "text",
				inputMode: r === "number" ? "decimal" : void 0,
				autocomplete: mu[r] ?? "on",
				choices: r === "choice" ? a?.map((e) => ({
					value: e,
					label: e
				})) : void 0,
				emptyLabel: q("form.choose")
			}, e)), Z($, {
				type: "submit",
				primary: !0,
				children: i || q("write.send")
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
	link: cu,
	media: cu
};
function _u({ content: e, given: t, pick: n, pictures: r = !1 }) {
	let i = gu[e.type];
	return i ? Z(i, {
		content: e,
		given: t,
		pick: n,
		pictures: r
	}) : null;
}
function ed({ event: e, model: t, customer: n }) {
	let { content: r, seq: i } = e;
	if (!r) return null;
	let a = t.outbox.value.find(({ frame: e, state: t }) => e.answer?.to === i && t !== "refused"), o = t.answers.value.get(i) ?? a?.frame.answer;
	if (!n) return Z(_u, {
		content: r,
		given: o
	});
	let s = n === "over" || !!o || r.type === "quick_replies" && t.hasSentSince(i);
	return s && ![
		"cards",
		"link",
		"media"
	].includes(r.type) ? null : Z(_u, {
		content: r,
		given: o,
		pick: s ? void 0 : (e) => n(dc(r, e), {
			to: i,
			...e
		}),
		pictures: !0
	});
}
// src/conversation/events.ts
function td(e) {
	return e.type === "message" ? e.text : e.type === "notice" && e.kind === "file" ? e.name : null;
}
var nd = {
	url: !0,
	custom: !0,
	file: !0,
	nick: !1,
	read: !1
}, rd = ({ kind: e }) => nd[e] ?? !0;
// src/conversation/files/Attach.tsx
function id({ model: e, audience: t = "all", low: n = !1 }) {
	let { files: r } = e, i = F(null), a = !!r?.limits.value?.allowed, o = F(t);
	return o.current = t, P(() => void r?.loadLimits(), [r]), P(() => {
		let e = i.current?.closest("section");
		if (r && e && a) return od(e, (e) => r.add(e, o.current));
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
		small: n,
		class: "attach",
		iconLabel: q("file.send"),
		icon: ls,
		onClick: () => i.current?.click()
	})] });
}
var ad = (e) => [...e?.files ?? []];
function od(e, t) {
	let n = new AbortController(), r = (t, r) => e.addEventListener(t, r, { signal: n.signal }), i = (t) => e.classList.toggle("drops", t);
	return r("paste", (e) => {
		let n = ad(e.clipboardData);
		n.length && !e.clipboardData?.types.includes("text/plain") && (e.preventDefault(), t(n));
	}), r("dragover", (e) => {
		e.dataTransfer?.types.includes("Files") && (e.preventDefault(), i(!0));
	}), r("dragleave", (t) => {
		e.contains(t.relatedTarget) || i(!1);
	}), r("drop", (e) => {
		i(!1);
		let n = ad(e.dataTransfer);
		n.length && (e.preventDefault(), t(n));
	}), () => {
		i(!1), n.abort();
	};
}
// src/conversation/files/Uploads.tsx
var sd = [
	410,
	413,
	415,
	422
];
function cd({ model: e }) {
	let { files: t } = e;
	return t?.uploads.value.length ? Z("div", {
		class: "pending files",
		role: "group",
		"aria-label": q("file.pending"),
		children: t.uploads.value.map((t) => Z(ld, {
			upload: t,
			model: e
		}, t.id))
	}) : null;
}
function ld({ upload: { id: e, file: t, sent: n, audience: r, error: i }, model: a }) {
	let o = G(t.name), s = () => a.files?.cancel(e);
	return Z("div", {
		class: `message mine last ${i ? "refused" : "sending"} ${r === "all" ? "" : "hushed"}`,
		children: [Z("div", {
			class: "what file",
			children: [
				Z(gs, { size: "large" }),
				Z("span", {
					class: "cut grow",
					dir: "auto",
					children: t.name
				}),
				!i && Z($, {
					bare: !0,
					small: !0,
					class: "drop",
					iconLabel: q("file.cancel", { file: o }),
					icon: fs,
					onClick: s
				}),
				!i && Z("progress", {
					max: t.size || 1,
					value: n,
					"aria-label": q("file.progress", { file: o })
				})
			]
		}), i ? Z("div", {
			class: "why",
			role: "alert",
			children: [
				Z("p", { children: oi(i) }),
				!sd.includes(i.status ?? 0) && Z($, {
					onClick: () => a.files?.retry(e),
					children: q("file.again")
				}),
				Z($, {
					bare: !0,
					onClick: s,
					children: q("talk.throwAway")
				})
			]
		}) : Z("span", {
			class: "at",
			children: t.size > 0 && q("file.sent", {
				sent: ii(n),
				all: ii(t.size)
			})
		})]
	});
}
// src/conversation/files/files.ts
var ud = 4, dd = 24e4, fd = aa, pd = class {
	constructor(e, t, n = "") {
		Y(this, "uploads", z([])), Y(this, "limits", z(null)), Y(this, "through", void 0), Y(this, "session", void 0), Y(this, "token", void 0), Y(this, "links", new Map()), Y(this, "current", null), Y(this, "isBusy", !1), this.through = n, this.session = e, this.token = t;
	}
	async loadLimits() {
		if (this.limits.value) return;
		let e = {
			token: this.token(),
			path: { session: this.session }
		};
		this.limits.value = await fd("GET /v1/sessions/{session}/files", e).catch(() => null);
	}
	add(e, t = "all") {
		let n = this.limits.value?.largest ?? 1e400, r = [...e].map((e) => ({
			id: mi(),
			file: e,
			audience: t,
			sent: 0,
			...e.size > n ? { error: {
				code: "file_too_large",
				status: 413,
				limit: n
			} } : {}
		}));
		this.uploads.value = [...this.uploads.value, ...r], this.run();
	}
	addFromResponse(e, t) {
		this.uploads.value = [...this.uploads.value, {
			id: mi(),
			file: new File([], t),
			audience: "all",
			response: e,
			sent: 0
		}], this.run();
	}
	cancel(e) {
		this.current?.id === e && this.current.request.abort(), this.uploads.value = this.uploads.value.filter((t) => t.id !== e);
	}
	retry(e) {
		this.update(e, ({ error: e, ...t }) => ({
			...t,
			id: mi(),
			sent: 0
		})), this.run();
	}
	link(e, t = !1) {
		let n = this.links.get(e);
		if (n && !t && Date.now() < n.until) return n.link;
		let r = fd("GET /v1/sessions/{session}/files/{seq}", {
			token: this.token(),
			path: {
				session: this.session,
				seq: e
			},
			query: { through: this.through }
		}).then((e) => ({
			...e,
			url: new URL(e.url.slice(1), pi).href
		}));
		return r.catch(() => this.links.delete(e)), this.links.set(e, {
			link: r,
			until: Date.now() + dd
		}), r;
	}
	remove(e) {
		return fd("DELETE /v1/sessions/{session}/files/{seq}", {
			token: this.token(),
			path: {
				session: this.session,
				seq: e
			}
		});
	}
	update(e, t) {
		this.uploads.value = this.uploads.value.map((n) => n.id === e ? t(n) : n);
	}
	async run() {
		if (!this.isBusy) {
			this.isBusy = !0;
			for (let e = 0;;) {
				let t = this.uploads.value.find((e) => !e.error);
				if (!t) break;
				let n = await this.post(t), r = n?.code === "no_file_store" || e >= ud && !!n?.status;
				n && na(n.status ?? 0) && !r ? (this.update(t.id, (e) => ({
					...e,
					sent: 0
				})), await gi(Math.max(n.retry_ms ?? 0, hi(e))), e += 1) : (e = 0, n ? this.update(t.id, (e) => ({
					...e,
					error: n
				})) : this.cancel(t.id));
			}
			this.isBusy = !1;
		}
	}
	post({ id: e, file: t, audience: n, response: r }) {
		return new Promise((i) => {
			let a = new XMLHttpRequest(), o = encodeURIComponent(t.name || "file"), s = r ? `response-files?response=${encodeURIComponent(r)}` : `files?audience=${n}&name=${o}`;
			a.open("POST", new URL(`v1/sessions/${this.session}/${s}&id=${e}`, pi)), a.setRequestHeader("Authorization", `Bearer ${this.token()}`), a.setRequestHeader("Content-Type", "application/octet-stream"), a.upload.onprogress = ({ loaded: t }) => this.update(e, (e) => ({
				...e,
				sent: t
			})), a.onloadend = () => {
				this.current = null;
				let { status: e, responseText: t } = a;
				i(e >= 200 && e < 300 ? null : {
					...md(t),
					status: e
				});
			}, this.current = {
				id: e,
				request: a
			}, a.send(t);
		});
	}
};
function md(e) {
	try {
		return JSON.parse(e);
	} catch {
		return {};
	}
}
// src/conversation/model.ts
var hd = 30, gd = 8e3, _d = 9e5, ef = class {
	constructor(e) {
		Y(this, "session", void 0), Y(this, "thread", void 0), Y(this, "events", z([])), Y(this, "parties", z(new Map())), Y(this, "outbox", z([])), Y(this, "typists", z(new Map())), Y(this, "answers", z(new Map())), Y(this, "originals", z(new Map())), Y(this, "read", z(0)), Y(this, "files", void 0), Y(this, "options", void 0), Y(this, "mine", new Set()), Y(this, "eventList", []), Y(this, "partyMap", new Map()), Y(this, "answerMap", new Map()), Y(this, "readUpTo", 0), Y(this, "flushedAt", -30), Y(this, "flushTimer", void 0), Y(this, "typingTimers", new Map()), Y(this, "originalTimers", new Map()), Y(this, "markedRead", 0);
		let { session: t, store: n, transmit: r, reconnect: i, probe: a } = e;
		this.options = e, this.session = t, this.files = e.token ? new pd(t, e.token, e.through) : null, this.thread = new ga({
			name: `session.${t}`,
			store: n,
			transmit: r,
			onEvent: (e) => this.apply(e),
			onOutbox: () => this.scheduleFlush(),
			onRewind: () => {
				this.clear(), i();
			},
			onUnverified: i,
			...a ? { onSlow: a } : {}
		}), this.outbox.value = [...this.thread.outbox];
	}
	receive(e) {
		return e.original && this.showOriginal(e.original), e.typing ? (this.setTyping(e.typing), !0) : e.original !== void 0 || _a(this.thread, e);
	}
	send(e, t = {}) {
		return this.thread.post({
			op: "send",
			text: e,
			...t
		});
	}
	isMine(e) {
		return e !== void 0 && this.mine.has(e);
	}
	hasSentSince(e) {
		return (this.events.value.findLast((e) => e.type === "message" && this.isMine(e.by))?.seq ?? 0) > e;
	}
	party(e) {
		return e === void 0 ? void 0 : this.partyMap.get(e);
	}
	setTyping({ party: e, on: t, preview: n = "" }) {
		clearTimeout(this.typingTimers.get(e)), this.typingTimers.delete(e);
		let r = new Map(this.typists.value);
		r.delete(e), t && !this.mine.has(e) && (r.set(e, n), this.typingTimers.set(e, setTimeout(() => this.setTyping({
			party: e,
			on: !1
		}), gd))), (r.size || this.typists.value.size) && (this.typists.value = r);
	}
	showOriginal(e) {
		let { seq: t, until: n } = e, r = Math.min(Date.parse(n) - Date.now(), _d);
		r > 0 && (clearTimeout(this.originalTimers.get(t)), this.originals.value = new Map(this.originals.value).set(t, e), this.originalTimers.set(t, setTimeout(() => {
			let e = new Map(this.originals.value);
			e.delete(t), this.originals.value = e;
		}, r)));
	}
	markRead() {
		let e = this.eventList.findLast((e) => td(e) !== null && e.by !== void 0 && !this.mine.has(e.by));
		!e || e.seq <= this.markedRead || !this.thread.live || (this.markedRead = e.seq, this.thread.post({
			op: "notice",
			kind: "read",
			seq: e.seq
		}));
	}
	withdraw(e) {
		return this.thread.remove(e), e.frame.text ?? "";
	}
	resend(e) {
		let { id: t, after: n, ...r } = e.frame;
		this.thread.remove(e), this.thread.post(r);
	}
	dispose() {
		clearTimeout(this.flushTimer);
		for (let e of [...this.typingTimers.values(), ...this.originalTimers.values()]) clearTimeout(e);
		this.thread.dispose();
	}
	apply(e) {
		e.type === "joined" && this.addParty(e.party), e.type === "notice" && this.applyNotice(e), td(e) !== null && e.by !== void 0 && this.setTyping({
			party: e.by,
			on: !1
		}), e.type === "message" && e.answer && (this.answerMap = new Map(this.answerMap).set(e.answer.to, e.answer)), this.eventList.push(e), this.options.onEvent?.(e), this.scheduleFlush();
	}
	addParty(e) {
		this.partyMap = new Map(this.partyMap).set(e.party, e), this.options.isMe(e) && this.mine.add(e.party);
	}
	applyNotice(e) {
		let t = this.party(e.by);
		e.kind === "nick" && t && e.nick && (this.partyMap = new Map(this.partyMap).set(t.party, {
			...t,
			nick: e.nick
		})), e.kind === "read" && e.read && (this.isMine(e.by) ? this.markedRead = Math.max(this.markedRead, e.read) : this.readUpTo = Math.max(this.readUpTo, e.read));
	}
	clear() {
		this.eventList = [], this.partyMap = new Map(), this.mine.clear(), this.answerMap = new Map(), this.readUpTo = 0, this.markedRead = 0, this.flush();
	}
	scheduleFlush() {
		if (this.flushTimer !== void 0) return;
		let e = performance.now() - this.flushedAt;
		e >= hd ? this.flush() : this.flushTimer = setTimeout(() => this.flush(), hd - e);
	}
	flush() {
		clearTimeout(this.flushTimer), this.flushTimer = void 0, this.flushedAt = performance.now(), ht(() => {
			this.parties.value = this.partyMap, this.read.value = this.readUpTo, this.answers.value = this.answerMap, (this.events.value.length !== this.eventList.length || this.eventList.length === 0) && (this.events.value = [...this.eventList]), this.outbox.value = this.thread.outbox.map((e) => ({ ...e }));
		});
	}
};
// src/conversation/Pending.tsx
function tf({ model: e, onEdit: t, explain: n = oi, describeWrite: r = () => "", actions: i, id: a }) {
	let o = e.outbox.value.filter(({ frame: e, state: t }) => e.op === "send" || t === "refused" && e.kind !== "read");
	return Z("div", {
		class: "pending",
		id: a,
		role: "group",
		"aria-label": q("talk.pending"),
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
							children: Z(_l, { text: a.frame.content ? fc(o, a.frame.content) : o })
						})
					}),
					s ? Z(nf, {
						entry: a,
						reason: n(a.refusal ?? {}, a),
						model: e,
						onEdit: t
					}) : Z("span", {
						class: "at state",
						children: [Z(ss, { size: "small" }), q("talk.sending")]
					}),
					i?.(a)
				]
			}, a.frame.id);
		})
	});
}
function nf({ entry: e, reason: t, model: n, onEdit: r }) {
	return Z("div", {
		class: "why",
		role: "alert",
		children: [
			Z("p", { children: t }),
			e.frame.text !== void 0 && Z($, {
				class: "take-back",
				onClick: () => r(n.withdraw(e), e),
				children: q("talk.takeBack")
			}),
			Z($, {
				bare: !0,
				class: "throw-away",
				onClick: () => n.withdraw(e),
				children: q("talk.throwAway")
			})
		]
	});
}
// src/conversation/timeline/describe.ts
var rf = {
	empty: "talk.endedEmpty",
	longest_wait: "talk.endedWait",
	idle: "talk.endedIdle"
};
function af(e) {
	return G(e?.nick || q("talk.someone"));
}
var of = (e, t) => {
	let n = (e, n) => {
		let r = t.party(n);
		return t.isMine(n) || !r || r.role === "flow" ? null : q(e, { name: af(r) });
	};
	switch (e.type) {
		case "joined": return n("talk.joined", e.party.party);
		case "left": return e.reason === "closed" ? null : n("talk.left", e.party);
		case "away": return n("talk.away", e.party);
		case "back": return n("talk.back", e.party);
		case "closed": return q(rf[e.why] ?? "talk.ended");
		case "notice": return e.kind === "nick" ? q("talk.renamed", { name: G(e.nick) }) : e.kind === "file" ? q("talk.file", {
			name: af(t.party(e.by)),
			file: G(e.name)
		}) : (e.kind, null);
		default: return e.type, null;
	}
};
// src/conversation/TypingIndicator.tsx
function sf({ model: e }) {
	return Z("div", {
		class: "writing",
		children: [...e.typists.value].map(([t, n]) => {
			let r = e.parties.value.get(t);
			return Z("div", {
				class: "message theirs last",
				children: [Z(tc, {
					name: r?.nick ?? "",
					highlighted: r?.role !== "customer"
				}), Z("div", {
					class: "what",
					children: [Z("span", {
						class: "unseen",
						children: q("talk.typing", { name: af(r) })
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
// src/conversation/timeline/Author.tsx
function cf({ label: e, by: t, model: n }) {
	return e ? Z("p", {
		class: "author",
		children: e
	}) : Z("span", {
		class: "unseen",
		children: [n.isMine(t) ? q("talk.you") : af(n.parties.value.get(t ?? 0)), ": "]
	});
}
// src/conversation/files/SharedFile.tsx
var lf = [
	"image/png",
	"image/jpeg",
	"image/gif",
	"image/webp"
];
function uf({ event: e, model: t, isGone: n, whisper: r, author: i, isStaff: a }) {
	let { name: o, bytes: s, mime: c, seq: l, by: u, at: d } = e, f = t.isMine(u), p = U(!1), m = () => t.files?.link(l, !0).then(({ url: e }) => {
		p.value = !1, location.assign(`${e}?download=1`);
	}, () => p.value = !0), h = lf.includes(c) && !!t.files && !p.value;
	return Z("div", {
		class: `message shared last ${r ? "whisper" : f ? "mine" : `theirs ${t.party(u)?.role ?? ""}`}`,
		"data-seq": l,
		"data-id": e.id,
		children: [
			r && Z(as, {}),
			!r && !f && Z(tc, {
				name: t.party(u)?.nick ?? "",
				highlighted: !0
			}),
			Z("div", {
				class: `what ${h && !n ? "picture" : "file"}`,
				children: [
					r ? Z("b", { children: r }) : Z(cf, {
						label: i,
						by: u,
						model: t
					}),
					n ? Z("p", {
						class: "soft",
						children: q("file.gone", { file: G(o) })
					}) : h ? Z(df, {
						seq: l,
						name: o,
						model: t,
						onError: () => p.value = !0
					}) : Z("button", {
						type: "button",
						class: "open",
						onClick: m,
						disabled: !t.files,
						children: [
							Z(gs, { size: "large" }),
							Z("span", {
								class: "cut",
								dir: "auto",
								children: o
							}),
							Z("span", {
								class: "soft",
								children: ii(s)
							}),
							t.files && Z(ds, {}),
							t.files && Z("span", {
								class: "unseen",
								children: q("file.save")
							})
						]
					}),
					p.value && !n && Z("p", {
						class: "trouble",
						children: q("file.trouble")
					})
				]
			}),
			Z("span", {
				class: "at",
				children: [!n && t.files?.through === "" && (f || a) && Z(ff, {
					seq: l,
					name: o,
					model: t
				}), Z("time", {
					dateTime: d,
					title: li(d),
					children: J(d)
				})]
			})
		]
	});
}
function df({ seq: e, name: t, model: n, onError: r }) {
	let i = U(""), a = U(0), o = (t) => n.files?.link(e, t).then((e) => i.value = e.url, r);
	P(() => void o(!1), [e]);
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
		"aria-label": q("file.open", { file: G(t) }),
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
function ff({ seq: e, name: t, model: n }) {
	let r = U(!1), i = () => {
		r.value && n.files?.remove(e).catch(() => r.value = !1), r.value = !0;
	};
	return r.value ? Z($, {
		small: !0,
		class: "remove",
		onClick: i,
		onBlur: () => r.value = !1,
		children: q("file.sure")
	}) : Z($, {
		bare: !0,
		small: !0,
		class: "remove",
		iconLabel: q("file.remove", { file: G(t) }),
		icon: fs,
		onClick: i
	});
}
// src/conversation/timeline/Day.tsx
var pf = z(Date.now());
setInterval(() => {
	new Date().getDate() !== new Date(pf.value).getDate() && (pf.value = Date.now());
}, 3e4);
function mf({ at: e }) {
	return Z("p", {
		class: "day",
		children: di(e, pf.value)
	});
}
// src/conversation/timeline/Message.tsx
function hf({ event: e, model: t, original: n, shown: r = e.text }) {
	let i = n && t.originals.value.get(e.seq), a = t.party(e.by)?.role, o = e.by === void 0 || a !== void 0 && a !== "customer";
	return Z(x, { children: [Z(tu, {
		text: i ? i.text : r,
		markdown: o
	}), i && Z("p", {
		class: "original",
		children: n(i.until)
	})] });
}
var gf = ({ at: e }) => Z("time", {
	dateTime: e,
	title: li(e),
	children: J(e)
});
function _f({ row: e, model: t, customer: n, whisper: r, author: i, original: a }) {
	let { event: o, mine: s, last: c } = e;
	if (r !== null) return Z(tp, {
		event: o,
		to: r,
		model: t,
		original: a
	});
	let l = t.parties.value.get(o.by ?? 0), u = o.type === "message" ? o.content : void 0, d = o.type === "message" && Z(ed, {
		event: o,
		model: t,
		customer: n
	}), f = !l || l.role === "bot" || l.role === "flow";
	return Z("div", {
		class: `message ${s ? "mine" : `theirs ${!l || l.role === "flow" ? "system" : l.role}`} ${c ? "last" : ""}`,
		"data-seq": o.seq,
		"data-id": o.id,
		children: [
			!s && (c ? Z(tc, {
				name: l?.nick ?? "",
				highlighted: !f,
				...f ? { icon: hs } : {}
			}) : Z("span", { class: "face none" })),
			Z("div", {
				class: "what",
				children: [
					Z(cf, {
						label: i,
						by: o.by,
						model: t
					}),
					Z(hf, {
						event: o,
						model: t,
						original: a,
						shown: u ? fc(o.text, u) : o.text
					}),
					!n && d
				]
			}),
			n && d,
			Z("span", {
				class: "at",
				children: [s && Z(ep, {
					seq: o.seq,
					model: t
				}), Z(gf, { at: o.at })]
			})
		]
	});
}
function ep({ seq: e, model: t }) {
	let n = t.read.value >= e;
	return Z(x, { children: [Z(n ? os : is, { size: "small" }), Z("span", {
		class: "mark",
		children: q(n ? "talk.read" : "talk.sent")
	})] });
}
function tp({ event: e, to: t, ...n }) {
	return Z("div", {
		class: `message whisper ${e.type}`,
		"data-seq": e.seq,
		"data-id": e.id,
		children: [
			Z(as, {}),
			Z("div", {
				class: "what",
				children: [Z("b", { children: t }), Z(hf, {
					event: e,
					...n
				})]
			}),
			Z("span", {
				class: "at",
				children: Z(gf, { at: e.at })
			})
		]
	});
}
function np({ event: e, model: t }) {
	let { url: n } = e;
	return Z("p", {
		class: "event",
		"data-seq": e.seq,
		children: [
			q("talk.shared", { name: t.isMine(e.by) ? q("talk.you") : af(t.parties.value.get(e.by ?? 0)) }),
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
// src/conversation/timeline/rows.ts
var rp = (e) => `e${e.seq}`;
function ip(e, { model: t, describe: n, unread: r }) {
	let i = [], a = new Set(e.flatMap((e) => e.type === "file_gone" ? [e.of] : [])), o;
	for (let s of e) {
		let e = ap(s, t, n, a);
		e && (o && ui(o.at, s.at) === 0 || i.push({
			kind: "day",
			key: `d${s.seq}`,
			at: s.at
		}), r !== void 0 && s.seq >= r && (o?.seq ?? 0) < r && i.push({
			kind: "new",
			key: "new"
		}), op(i.at(-1), e), i.push(e), o = s);
	}
	return i;
}
function ap(e, t, n, r) {
	if (e.type === "message" || e.type === "note") return {
		kind: "message",
		key: rp(e),
		event: e,
		mine: t.isMine(e.by),
		last: !0
	};
	if (e.type === "notice" && e.kind === "url") return {
		kind: "link",
		key: rp(e),
		event: e
	};
	if (e.type === "notice" && e.kind === "file" && e.here) return {
		kind: "file",
		key: rp(e),
		event: e,
		isGone: r.has(e.seq)
	};
	let i = n(e);
	return i === null ? null : {
		kind: "line",
		key: rp(e),
		event: e,
		text: i
	};
}
function op(e, t) {
	if (e?.kind !== "message" || t.kind !== "message") return;
	let n = e.event.by === t.event.by && e.event.audience === t.event.audience, r = Date.parse(t.event.at) - Date.parse(e.event.at) < 6e4;
	n && r && (e.last = !1);
}
// src/conversation/timeline/Timeline.tsx
var sp = 120, cp = 80;
function lp({ model: e, describe: t = of, whisper: n, author: r, original: i, customer: a, unread: o, id: s, children: c }) {
	let l = F(null), u = F(!0), d = F(0), f = F(0), p = U(sp), m = rt(() => dn(() => (e.parties.value, ip(e.events.value, {
		model: e,
		describe: (n) => t(n, e),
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
		e && g && (f.current = e.scrollHeight - e.scrollTop, p.value += sp);
	};
	return nt(() => {
		l.current && f.current && (l.current.scrollTop = l.current.scrollHeight - f.current), f.current = 0;
	}, [p.value]), nt(_), nt(() => void (fl.peek() ? Promise.resolve() : ml ??= hl()), []), P(() => {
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
			let n = e.scrollHeight - e.scrollTop - e.clientHeight < cp;
			u.current = n || u.current && !t, e.scrollTop < cp ? v() : u.current && p.value > sp && (p.value = sp);
		},
		tabIndex: 0,
		role: "group",
		"aria-label": q("talk.messages"),
		children: Z("div", {
			class: r ? "flow authored" : "flow",
			children: [
				g && Z("button", {
					type: "button",
					class: "button bare earlier",
					onClick: v,
					children: q("talk.earlier")
				}),
				Z("div", {
					class: "log",
					id: s,
					role: "log",
					"aria-label": q("talk.messages"),
					"aria-relevant": "additions",
					children: h.map((t) => Z(up, {
						row: t,
						model: e,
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
function up({ row: e, model: t, whisper: n, author: r, original: i, customer: a }) {
	switch (e.kind) {
		case "day": return Z(mf, { at: e.at });
		case "new": return Z("p", {
			class: "fresh",
			children: q("talk.new")
		});
		case "line": return Z("p", {
			class: `event ${e.event.type}`,
			"data-seq": e.event.seq,
			children: e.text
		});
		case "link": return Z(np, {
			event: e.event,
			model: t
		});
		case "file": return Z(uf, {
			event: e.event,
			isGone: e.isGone,
			model: t,
			isStaff: !!n,
			author: r?.(e.event, t),
			whisper: n?.(e, t) ?? null
		});
		case "message": return Z(_f, {
			row: e,
			model: t,
			customer: a,
			whisper: n?.(e, t) ?? null,
			author: r?.(e.event, t),
			original: i
		});
	}
}
// src/chat/host.ts
var dp = z(!_o), fp = z({}), pp = z({});
function mp(e, t = {}) {
	_o && window.parent.postMessage({
		holdfast: e,
		service: X.service,
		...t
	}, "*");
}
window.addEventListener("message", ({ source: e, data: t }) => {
	e === window.parent && _o && (t?.holdfast === "shown" && (dp.value = t.on), t?.holdfast === "identify" && (fp.value = {
		...fp.value,
		...hp(t.known)
	}), t?.holdfast === "set" && (pp.value = {
		...pp.value,
		...hp(t.data)
	}));
});
var hp = (e) => Object.fromEntries(Object.entries(e ?? {}).flatMap(([e, t]) => t == null ? [] : [[e, String(t)]])), gp = new ro("localStorage", "holdfast."), _p = z(gp.get("sound") ?? !0);
V(() => gp.set("sound", _p.value));
var em = null;
function tm() {
	if (_p.value && navigator.userActivation?.hasBeenActive !== !1) try {
		em ??= new AudioContext();
		for (let [e, t] of [[0, 660], [.12, 880]]) nm(em, em.currentTime + e, t);
	} catch {}
}
function nm(e, t, n) {
	let r = e.createOscillator(), i = e.createGain();
	r.frequency.value = n, i.gain.setValueAtTime(1e-4, t), i.gain.exponentialRampToValueAtTime(.12, t + .02), i.gain.exponentialRampToValueAtTime(1e-4, t + .3), r.connect(i).connect(e.destination), r.start(t), r.stop(t + .32);
}
// src/chat/visit.ts
var rm = (e) => !!e?.session;
function im(e, t) {
	let { key: n, contact: r, data: i, invitation: a, invited: o = "" } = e, [s, c, l] = [
		e.nick,
		e.text,
		e.identity
	].map((e) => e || void 0), u = { "Idempotency-Key": n };
	return a ? oa("POST /v1/sessions/{session}/join", {
		path: { session: o },
		header: u,
		body: {
			invitation: a,
			nick: s
		}
	}) : oa("POST /v1/sessions", {
		header: u,
		body: {
			service: t,
			nick: s,
			text: c,
			contact: r,
			data: i,
			identity: l
		}
	});
}
var am = class {
	constructor(e, t) {
		Y(this, "store", void 0), Y(this, "name", void 0), this.store = e, this.name = `visit.${t}`;
	}
	get() {
		return this.store.get(this.name);
	}
	begin(e) {
		let t = {
			key: mi(),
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
}, om = class {
	constructor() {
		Y(this, "number", z(null)), Y(this, "timer", void 0), Y(this, "turn", 0);
	}
	async wait(e) {
		this.turn += 1;
		let { turn: t } = this;
		clearTimeout(this.timer), this.number.value ??= 0;
		let { session: n, token: r } = e, i = await oa("GET /v1/sessions/{session}", {
			token: r,
			path: { session: n }
		}).catch(() => null);
		if (t === this.turn) {
			if (i && (this.number.value = i.queue?.state !== "none" && i.queue?.position || 0), i && i.state !== "online") return this.over();
			this.timer = setTimeout(() => void this.wait(e), 3e3 + Math.random() * 1e3);
		}
	}
	over() {
		this.turn += 1, clearTimeout(this.timer), this.number.value = null;
	}
}, sm = class {
	constructor() {
		Y(this, "left", z(null)), Y(this, "timer", void 0);
	}
	count(e) {
		this.over();
		let t = () => {
			this.left.value = _i.secondsUntil(e);
		};
		t(), this.timer = setInterval(t, 1e3);
	}
	over() {
		clearInterval(this.timer), this.left.value = null;
	}
}, cm = [
	"customer",
	"agent",
	"supervisor",
	"bot"
], lm = 3, um = new ro("localStorage", "holdfast."), dm = class {
	constructor() {
		Y(this, "view", z("form")), Y(this, "model", z(null)), Y(this, "line", z("")), Y(this, "ended", z("")), Y(this, "asks", z(!1)), Y(this, "trouble", z("")), Y(this, "unread", z(0)), Y(this, "peek", z(null)), Y(this, "place", new om()), Y(this, "idle", new sm()), Y(this, "question", lc(um, `question.${X.service}`)), Y(this, "text", lc(um, `draft.${X.service}`)), Y(this, "partner", dn(() => {
			let { value: e } = this.model;
			return [...e?.parties.value.values() ?? []].filter(({ role: e }) => e === "agent" || e === "supervisor").at(-1) ?? null;
		})), Y(this, "visits", void 0), Y(this, "visit", void 0), Y(this, "connection", null), Y(this, "isInvited", X.invited !== null), this.visits = new am(um, X.invited ? `invited.${X.invited.session}` : X.service), this.visit = this.visits.get(), this.visits.watch((e) => this.elsewhere(e)), rm(this.visit) ? this.open(this.visit) : this.visit && this.create(this.visit), V(() => this.looked()), document.addEventListener("visibilitychange", () => this.looked()), window.addEventListener("focus", () => this.looked());
	}
	begin(e) {
		let { token: t, name: n, email: r, phone: i } = fp.value, a = {
			...hm({
				name: n,
				email: r,
				phone: i
			}),
			...e.contact
		}, o = {
			"customer.language": W.value,
			...gm(pp.value),
			...e.data
		}, s = {
			...hm({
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
		this.model.value?.send(e);
	}
	typing(e, t) {
		this.model.value?.thread.live && this.connection?.transmit({
			op: "typing",
			on: e,
			...e ? { preview: t } : {}
		});
	}
	end() {
		this.model.value?.thread.post({ op: "close" });
	}
	again() {
		let e = this.model.value?.outbox.value.flatMap(({ frame: e }) => e.op === "send" && e.text ? [e.text] : []) ?? [], t = [
			this.question.value,
			...e,
			this.text.value
		].filter((e) => e.trim());
		this.visit && this.visits.forget(this.visit), this.leave(), this.isInvited && (this.isInvited = !1, this.visits = new am(um, X.service)), this.text.value = "", this.question.value = t.join("\n\n"), this.visit = this.visits.get(), rm(this.visit) && this.open(this.visit);
	}
	async create(e) {
		this.visit = e, this.view.value = "starting", this.trouble.value = "", this.line.value = "connecting";
		try {
			let t = await sa(() => im(e, X.service), () => this.line.value = "reconnecting");
			if (this.visit !== e) return;
			let { key: n, nick: r } = e, i = {
				...t,
				key: n,
				...hm({ nick: r })
			};
			this.visits.keep(i), this.question.value = "", this.open(i), e.invitation && e.text && this.say(e.text);
		} catch (t) {
			this.visit === e && this.notCreated(e, t);
		}
	}
	notCreated(e, t) {
		this.visits.forget(e), this.visit = null, ht(() => {
			this.question.value ||= e.text ?? "", this.trouble.value = fm(e, t), this.view.value = "form", this.line.value = "";
		});
	}
	open(e) {
		this.leave(), this.visit = e;
		let { session: t, party: n } = e, r = new ef({
			session: t,
			store: um,
			isMe: (e) => e.party === n,
			transmit: (e) => this.connection?.transmit(e),
			reconnect: () => this.connection?.reconnect(),
			probe: () => this.connection?.probe(),
			token: () => e.token,
			onEvent: (t) => this.happened(t, e)
		});
		this.connect(e, r), ht(() => {
			this.model.value = r, this.ended.value = "", this.view.value = "talk";
		}), this.renew(e);
	}
	connect(e, t) {
		this.connection = new to({
			session: e.session,
			token: e.token,
			thread: t.thread,
			onTyping: (e) => t.setTyping(e),
			onState: (e) => {
				this.ended.value || (this.line.value = e);
			},
			onEnd: (e) => {
				this.asks.value = !1, this.over(e);
			}
		}), this.connection.start();
	}
	async renew(e) {
		if (!e.expires_at || Date.parse(e.expires_at) - Date.now() > lm * 864e5) return;
		let { session: t, token: n } = e, r = await oa("POST /v1/sessions/{session}/token", {
			token: n,
			path: { session: t },
			body: {}
		}).catch(() => ({}));
		this.visits.keep(Object.assign(e, r));
	}
	happened(e, t) {
		let n = this.model.value;
		e.type === "queued" && this.place.wait(t), e.type === "joined" && e.party.role === "agent" && this.place.over(), e.type === "idle_alert" && this.idle.count(e.closes_at), n && mm(e, n) && this.idle.over(), e.type === "flow" && (this.asks.value = e.state === "begun"), (e.type === "closed" || e.type === "left" && e.party === t.party) && this.over("over");
		let r = td(e);
		r === null || e.by === t.party || _i.now() - Date.parse(e.at) > 6e4 || (pm() || (this.unread.value += 1, dp.value || (this.peek.value = {
			name: n?.party(e.by)?.nick ?? "",
			text: r
		}), tm()), queueMicrotask(() => this.looked()));
	}
	over(e) {
		this.place.over(), this.idle.over(), e === "token" && this.connection?.stop(), this.ended.value || (this.ended.value = e, this.line.value = "ended");
	}
	leave() {
		this.place.over(), this.idle.over(), this.connection?.stop(), this.model.value?.dispose(), this.connection = null, this.visit = null, ht(() => {
			this.model.value = null, this.asks.value = !1, this.ended.value = "", this.line.value = "", this.view.value = "form";
		});
	}
	elsewhere(e) {
		rm(e) && this.view.value === "form" && this.open(e);
	}
	looked() {
		dp.value && pm() && (this.unread.value = 0, this.peek.value = null, this.model.value?.markRead());
	}
};
function fm(e, t) {
	return t instanceof ra ? e.invitation && [
		401,
		403,
		404,
		410
	].includes(t.status) ? q("refused.invitation") : oi(t.details) : oi({});
}
var pm = () => dp.peek() && document.visibilityState === "visible" && (document.hasFocus() || !dp.peek());
function mm(e, t) {
	return e.type === "message" ? cm.includes(t.party(e.by)?.role ?? "") : e.type === "notice" ? rd(e) : e.type === "closed";
}
var hm = (e) => Object.fromEntries(Object.entries(e).filter((e) => !!e[1])), gm = (e) => Object.fromEntries(Object.entries(e).map(([e, t]) => [e.startsWith("customer.") ? e : `customer.${e}`, t]));
// src/i18n/names.ts
function _m(e, t = e) {
	if (t && t !== e) return t;
	let n = e.replaceAll("_", " ").trim();
	return n.charAt(0).toLocaleUpperCase() + n.slice(1);
}
// src/chat/copy.ts
var eh = (e) => e.replace(/[\u2066-\u2069]/g, "");
function th(e) {
	let t = (t) => e.isMine(t) ? q("talk.you") : e.party(t)?.nick || q("talk.someone");
	return e.events.value.flatMap((n) => {
		if (n.type === "message") return [`${J(n.at)} ${t(n.by)}: ${n.text}`];
		if (n.type === "notice" && n.kind === "url") return [`${J(n.at)} ${t(n.by)}: ${n.url}`];
		let r = of(n, e);
		return r ? [`${J(n.at)} ${eh(r)}`] : [];
	});
}
function nh(e, t) {
	let n = e.events.value[0]?.at ?? new Date().toISOString(), r = [
		t,
		li(n),
		"",
		...th(e),
		""
	].join("\r\n"), i = document.createElement("a");
	i.href = URL.createObjectURL(new Blob(["﻿", r], { type: "text/plain;charset=utf-8" })), i.download = `${q("copy.title", { day: eh(di(n)) })}.txt`, i.click(), setTimeout(() => URL.revokeObjectURL(i.href), 1e4);
}
// src/chat/Conversation.tsx
function rh({ chat: e, title: t }) {
	let n = e.model.value, r = e.ended.value !== "", i = r && !e.asks.value, a = e.place.number.value;
	return Z("section", {
		id: "chat",
		hidden: !n,
		"aria-label": t,
		children: [
			n && Z(lp, {
				model: n,
				id: "log",
				customer: i ? "over" : (e, t) => n.send(e, { answer: t }),
				children: [
					Z(sf, { model: n }),
					Z(tf, {
						model: n,
						id: "pending",
						onEdit: (t) => e.text.value = ah(e.text.value, t)
					}),
					Z(cd, { model: n }),
					e.ended.value === "token" && Z("p", {
						class: "event",
						children: q("refused.gone")
					})
				]
			}, n.session),
			Z("div", {
				id: "queue",
				class: "place",
				role: "status",
				hidden: a === null,
				children: [a !== null && Z("b", { children: a ? q("wait.place", { count: a }) : q("wait.moment") }), !!a && Z("p", {
					class: "soft",
					children: q("wait.more")
				})]
			}),
			Z(ih, { chat: e }),
			n && !i && Z(oc, {
				id: "text",
				formId: "composer",
				draft: e.text,
				focus: document.hasFocus(),
				before: Z(id, { model: n }),
				onSend: (t) => e.say(t),
				onTyping: (t, n) => e.typing(t, n)
			}),
			Z("div", {
				id: "after",
				hidden: !r,
				children: [Z($, {
					primary: !0,
					id: "again",
					icon: ps,
					onClick: () => e.again(),
					children: q("menu.new")
				}), Z($, {
					icon: ds,
					onClick: () => n && nh(n, t),
					children: q("menu.save")
				})]
			})
		]
	});
}
function ih({ chat: e }) {
	let t = e.idle.left.value;
	return Z(x, { children: [Z("p", {
		id: "idle",
		class: "notice",
		role: "alert",
		hidden: t === null,
		children: t ? q("idle.left", { count: t }) : q("idle.over")
	}), Z("p", {
		class: "notice",
		role: "status",
		hidden: e.line.value !== "reconnecting",
		children: q("line.reconnecting")
	})] });
}
var ah = (e, t) => e.trim() ? `${t}
${e}` : t, oh = new ro("localStorage", "holdfast."), sh = [
	"name",
	"email",
	"phone"
], ch = {
	text: "text",
	email: "email",
	phone: "tel",
	choice: "text",
	long: "text"
}, lh = {
	name: "name",
	email: "email",
	phone: "tel"
}, uh = () => [{
	name: "name",
	label: q("form.name"),
	kind: "text",
	required: !0,
	choices: []
}];
function dh(e, t) {
	let n = {};
	for (let { name: r, kind: i, required: a } of e) {
		let e = t[r]?.trim() ?? "";
		a && !e ? n[r] = q("form.missing") : i === "email" && e && !/^\S+@\S+\.\S+$/.test(e) && (n[r] = q("form.email"));
	}
	return n;
}
function fh({ chat: e, service: t, hidden: n }) {
	let r = U({}), i = t?.fields.length ? t.fields : uh(), a = e.view.value === "starting";
	return Z("form", {
		id: "welcome",
		class: "form",
		hidden: n,
		onSubmit: (t) => {
			if (t.preventDefault(), a) return;
			let n = t.currentTarget, o = new FormData(n), s = (e) => String(o.get(e) ?? ""), c = Object.fromEntries(i.map(({ name: e }) => [e, s(`field.${e}`)])), l = s("first");
			e.question.value = l, r.value = dh(i, c);
			let u = Object.keys(r.value)[0];
			if (u) return n.querySelector(`[name="field.${u}"]`)?.focus();
			let d = Object.entries(c).flatMap(([e, t]) => t.trim() ? [[e, t.trim()]] : []), f = c.name?.trim();
			e.begin({
				...f ? { nick: f } : {},
				text: l.trimEnd(),
				contact: Object.fromEntries(d.filter(([e]) => sh.includes(e))),
				data: Object.fromEntries(d.filter(([e]) => !sh.includes(e)).map(([e, t]) => [`customer.${e}`, t]))
			});
		},
		noValidate: !0,
		children: [
			Z(ec, {
				label: q("form.question"),
				id: "first",
				name: "first",
				lines: 3,
				value: e.question.value,
				onInput: ({ currentTarget: t }) => {
					e.question.value = t.value;
				}
			}),
			i.map((e) => Z(ph, {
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
				primary: !0,
				"aria-disabled": a,
				children: q(a ? "line.connecting" : "form.start")
			})
		]
	});
}
function ph({ field: e, trouble: t }) {
	let { name: n, label: r, kind: i, required: a, choices: o } = e, s = lc(oh, `field.${n}`), c = fp.value[n];
	return Z(ec, {
		label: r,
		hint: a ? "" : q("form.optional"),
		id: n === "name" ? "nick" : `field-${n}`,
		name: `field.${n}`,
		type: ch[i],
		autocomplete: lh[n] ?? "off",
		maxLength: n === "name" ? 128 : 1e3,
		"aria-required": a,
		error: t,
		value: s.value || c || "",
		...i === "long" ? { lines: 2 } : {},
		...i === "choice" ? {
			choices: o.map((e) => ({
				value: e,
				label: e
			})),
			emptyLabel: q("form.choose")
		} : {},
		onInput: ({ currentTarget: e }) => {
			s.value = e.value;
		}
	});
}
// src/chat/Header.tsx
function mh({ chat: e, title: t }) {
	let n = e.partner.value, r = e.line.value;
	return Z("header", { children: [
		n && Z(tc, {
			name: n.nick ?? "",
			highlighted: !0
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
				children: r === "connected" && n ? `${t}, ${q("line.here")}` : r && r !== "reconnecting" ? q(`line.${r}`) : ""
			})]
		}),
		e.model.value && Z(hh, {
			chat: e,
			title: t
		}),
		_o && Z($, {
			bare: !0,
			iconLabel: q("menu.close"),
			icon: ns,
			onClick: () => mp("close")
		})
	] });
}
function hh({ chat: e, title: t }) {
	let n = U(!1), r = F(null), i = e.model.value;
	P(() => {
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
			iconLabel: q("menu.open"),
			icon: rs,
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
					icon: ds,
					onClick: a(() => i && nh(i, t)),
					children: q("menu.save")
				}),
				Z($, {
					bare: !0,
					icon: _s,
					"aria-pressed": _p.value,
					onClick: () => {
						_p.value = !_p.value;
					},
					children: [q("menu.sound"), _p.value ? Z(is, {}) : null]
				}),
				e.ended.value ? Z($, {
					bare: !0,
					icon: ps,
					onClick: a(() => e.again()),
					children: q("menu.new")
				}) : Z($, {
					bare: !0,
					id: "end",
					icon: fs,
					onClick: a(() => e.end()),
					children: q("menu.end")
				})
			]
		})]
	});
}
function gh({ name: e, text: t, onClose: n }) {
	return Z("div", {
		class: "peek",
		children: [
			Z(tc, {
				name: e,
				highlighted: !0
			}),
			Z("button", {
				type: "button",
				class: "said",
				"aria-label": q("peek.open"),
				onClick: () => mp("open"),
				children: [Z("b", {
					dir: "auto",
					children: e
				}), Z("span", {
					dir: "auto",
					children: ru(t)
				})]
			}),
			Z($, {
				bare: !0,
				iconLabel: q("menu.close"),
				icon: fs,
				onClick: n
			})
		]
	});
}
function _h({ service: e }) {
	var t;
	let n = e?.open === !1;
	return Z("div", {
		class: "hello",
		children: [
			Z("h2", { children: n ? (t = e.opens_at) ? ui(Date.now(), t) === 0 ? q("form.opensToday", { time: J(t) }) : q("form.opens", {
				day: di(t),
				time: J(t)
			}) : q("form.closed") : q("form.hello") }),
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
var eg = document.documentElement;
eg.classList.toggle("framed", _o), ["light", "dark"].includes(X.theme) && eg.classList.add(X.theme);
function tg() {
	let e = X.theme ? X.theme === "dark" : ng.matches;
	for (let [t, n] of Object.entries(fo(X.accent, e) ?? {})) eg.style.setProperty(t, n);
}
var ng = matchMedia("(prefers-color-scheme: dark)");
ng.addEventListener("change", tg), tg();
var rg = document.getElementById("page"), ig = new dm(), ag = z(null), og = async function(e, t) {
	let n = fr(e, t);
	try {
		await Promise.all(ur.map((e) => e(n)));
	} catch {
		await Promise.all(ur.map((e) => e("en")));
	}
	W.value = e.find((e) => e.toLowerCase().startsWith(n)) ?? n, document.documentElement.lang = W.value, document.documentElement.dir = lr.includes(n) ? "rtl" : "ltr";
}([X.language, ...navigator.languages].filter(Boolean), ni), sg = async function(e) {
	let t = { language: X.language || navigator.language };
	try {
		return await sa(() => oa("GET /v1/services/{service}", {
			path: { service: e },
			query: t
		}));
	} catch (e) {
		if (e instanceof ra) return null;
		throw e;
	}
}(X.service).then((e) => {
	ag.value = e;
});
eg.classList.add("early"), Promise.race([Promise.all([og, sg]), gi(500)]).then(() => eg.classList.remove("early")), rg && function(t, n) {
	var r, i, a, o;
	e.__ && e.__(t, n), n.nodeType == 9 && (n = n.documentElement), i = (r = t && 32 & t.__u) ? null : n.__k, n.__k = b(x, { children: [t] }), a = [], o = [], k(n, n.__k, i || f, f, n.namespaceURI, i ? null : n.firstChild ? g.call(n.childNodes) : null, a, i ? i.__e : n.firstChild, r, o), oe(a, n.__k, o), n.__k.props.children = null;
}(Z(
	// src/chat/Page.tsx
	function({ chat: e, service: { value: t } }) {
		let n = X.title || _m(X.service, t?.title), r = e.view.value !== "talk", i = e.unread.value;
		document.title = i ? `(${i}) ${n}` : n;
		let a = dp.value ? null : e.peek.value;
		return P(() => mp("unread", { count: i }), [i]), P(() => {
			document.documentElement.classList.toggle("peeks", !!a), mp("peek", { on: !!a });
		}, [!!a]), a ? Z(gh, {
			...a,
			onClose: () => e.peek.value = null
		}) : Z("main", {
			class: r ? "chat greets" : "chat",
			onKeyDown: (e) => {
				e.key === "Escape" && mp("close");
			},
			children: [
				Z(mh, {
					chat: e,
					title: n
				}),
				r && Z(_h, { service: t }),
				Z(fh, {
					chat: e,
					service: t,
					hidden: !r
				}),
				Z(rh, {
					chat: e,
					title: n
				})
			]
		});
	},
	{
		chat: ig,
		service: ag
	}
), rg), mp("ready");
var cg = () => {
	(document.hasFocus() && document.activeElement === document.body && matchMedia("(pointer: fine)").matches ? [...document.querySelectorAll("#text, #first")] : []).find((e) => e.offsetParent)?.focus();
};
window.addEventListener("focus", cg), cg(), V(() => mp("talking", { on: !!ig.model.value && !ig.ended.value }));
