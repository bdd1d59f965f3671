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
for (var t, n, s, c, l, u, f, p = 1; r.length;) if (e.__k && e.__k(), r.length > p && r.sort(o), t = r.shift(), p = r.length, t && 8 & t.__g && (l = t.__P) && (c = (n = t.__v).__e, u = [], f = [], (s = _({ constructor: d }, n)).__v = n.__v + 1, e.vnode && e.vnode(s), D(l, s, n, t.__n, l.namespaceURI, 32 & n.__u ? [c] : null, u, c || C(n), 32 & n.__u, f), s.__v = n.__v, s.__.__k[s.__i] = s, ce(u, s, f), n.__ = n.__e = null, s.__e != c)) for (; (s = s.__) && s.__c && !s.props.__P;) s.__e = null, s.__k.some(function(e) {
return e && (s.__e = e.__e);
});
} finally {
(a = r.length) && (i || queueMicrotask)(T);
}
}
function ee(e, t, n, r, i, a, o, s, c, l, u) {
var d, m, g, _, v, y, b, x = r.__k || p;
for (h(t) || (t = [t]), c = E(n, t, x, c, y = t.length), d = 0; d < y; d++) (g = n.__k[d]) != null && (m = ~g.__i && x[g.__i] || f, g.__i = d, b = D(e, g, m, i, a, o, s, c, l, u), _ = g.__e, (m.ref != g.ref || 8 & m.__u) && (m.ref && O(m.ref, null, g, m), g.ref && u.push(g.ref, g.__c || _, g)), v ||= _, !(4 & g.__u) || g.__v && c && c == m.__e && typeof g.type == "function" ? typeof g.type == "function" && b !== void 0 ? c = b : _ && (c = _.nextSibling) : c = te(g, c, e, !m.__v), m.__ && (m.__ = m.__e = null), g.__u &= -21);
return n.__e = v, c;
}
function E(e, t, n, r, i) {
var a, o, s, c, l, u, f, p, m, g = n.length, _ = g, v = 0, y = 0, S = e.__k = Array(i);
for (a = 0; a < i; a++) (o = t[a]) != null && typeof o != "boolean" && typeof o != "function" ? (typeof o != "object" || o.constructor === String ? o = S[a] = b(null, o) : h(o) ? o = S[a] = b(x, { children: o }) : o.constructor === d && o.__b ? o = S[a] = b(o.type, o.props, o.key, o.ref, o.__v) : S[a] = o, c = a + v, o.__ = e, o.__b = e.__b + 1, s = null, ~(l = o.__i = ne(o, n, c, _)) && (_--, (s = n[l]) && (s.__u |= 2)), s && s.__v ? (o.__u |= 16, l == c - 1 ? v-- : l == c + 1 ? v++ : l != c && (l > c ? v-- : v++, y = 1)) : (~l || (i > g ? v-- : i < g && v++), typeof o.type != "function" && (o.__u |= 4))) : S[a] = null;
if (y) {
for (u = [], f = [], a = 0; a < i; a++) if ((o = S[a]) && 16 & o.__u) {
for (v = 0, p = u.length; v < p;) u[m = v + p >> 1] < o.__i ? v = m + 1 : p = m;
u[v] = o.__i, f[a] = v + 1;
}
for (v = u.length; a--;) f[a] && (f[a] == v ? v-- : S[a].__u |= 4);
}
if (_) for (a = 0; a < g; a++) !(s = n[a]) || 2 & s.__u || (s.__e == r && (r = C(s)), ue(s, s));
return r;
}
function te(e, t, n, r) {
var i, a, o, s, c;
if (typeof e.type == "function") {
if (e.props.__P) return t;
if (i = e.__k) for (a = 0; a < i.length; a++) (o = i[a]) && (o.__ = e, t = te(o, t, n, !1));
return t;
}
for (t && !t.parentNode && (t = C(e)) && !t.parentNode && (t = null), s = e.__e, c = t; c && c.nodeType == 8;) c = c.nextSibling;
for (s != c && (!r && n.moveBefore && s.parentNode ? n.moveBefore(s, t) : n.insertBefore(s, t || null)), t = s; (t &&= t.nextSibling) && t.nodeType == 8 && !t.data.startsWith("$s"););
return t;
}
function ne(e, t, n, r) {
var i, a = e.key, o = e.type, s = t[n], c = s && !(2 & s.__u);
if (s === null && a == null || c && a == s.key && o == s.type) return n;
if (r > +!!c) {
for (i = n - 1; i >= 0; i--) if ((s = t[i]) && !(2 & s.__u) && a == s.key && o == s.type) return i;
for (i = n + 1; i < t.length; i++) if ((s = t[i]) && !(2 & s.__u) && a == s.key && o == s.type) return i;
}
return -1;
}
function re(e, t, n) {
n ??= "", t[0] == "-" ? e.setProperty(t, n) : e[t] = n;
}
function ie(e, t, n, r, i) {
var a, o;
if (t == "style") {
if (typeof n == "string") e.style.cssText = n;
else {
if (typeof r == "string" && (e.style.cssText = r = ""), r) for (t in r) n && t in n || re(e.style, t);
if (n) for (t in n) r && n[t] === r[t] || re(e.style, t, n[t]);
}
} else if (t[0] == "o" && t[1] == "n") typeof n != "function" && (n = null), (e.__e ||= {})[t] = n, n && typeof r == "function" || (o = u[t] || (u[t] = ae(t)), (e.__a ||= {})[t] = l, a = t != (t = t.replace(c, "$1")), (t = t.slice(2))[0] < "a" && (t = t.toLowerCase()), n ? e.addEventListener(t, o, a) : e.removeEventListener(t, o, a));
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
function ae(t) {
return function(n) {
var r = this.__e;
if (r) {
if (r = r[t], n[s] == null) n[s] = l++;
else if (n[s] < this.__a[t]) return;
return r(e.event ? e.event(n) : n);
}
};
}
function D(t, n, r, i, a, o, s, c, l, u) {
var f, m, h, g, y, b, w, T, E, te, ne, re, ie, ae, D, ce, O, k, A = n.type;
if (n.constructor !== d) return null;
128 & r.__u && (l = 32 & r.__u, f = r.__c.__z) && (n.__u |= l, m = o = [], f.nodeType == 8 ? c = oe(f, o) : o.push(f), c = o[0] || c), (f = e.__b) && f(n);
e: if (typeof A == "function") {
h = s.length;
try {
if (T = n.props, E = (f = A.prototype) && f.render, te = (f = A.contextType) && i[f.__c], ne = f ? te ? te.props.value : f.__ : i, (g = r.__c) ? (n.__c = g, 2 & g.__g && (g.__g |= 1)) : (E ? n.__c = g = new A(T, ne) : (n.__c = g = new S(T, ne), g.constructor = A, g.render = de), te && te.sub(g), g.state || (g.state = {}), g.__n = i, g.__g |= 8, g.__h = [], g.__k = []), E && (g.__s || (g.__s = g.state), A.getDerivedStateFromProps && (g.__s == g.state && (g.__s = _({}, g.__s)), _(g.__s, A.getDerivedStateFromProps(T, g.__s)))), y = g.props, b = g.state, g.__v = n, r.__c) {
if (T !== y && E && !A.getDerivedStateFromProps && g.componentWillReceiveProps && g.componentWillReceiveProps(T, ne), n.__v == r.__v && !(8 & g.__g) || !(4 & g.__g) && g.shouldComponentUpdate && !1 === g.shouldComponentUpdate(T, g.__s, ne)) {
n.__v != r.__v && (g.props = T, g.state = g.__s, g.__g &= -9), n.__e = r.__e, n.__k = r.__k, n.__k.some(function(e) {
e && (e.__ = n);
}), p.push.apply(g.__h, g.__k), g.__k = [], g.__h.length && s.push(g), c = C(r);
break e;
}
g.componentWillUpdate && g.componentWillUpdate(T, g.__s, ne), E && g.componentDidUpdate && g.__h.push(function() {
g.componentDidUpdate(y, b, w);
});
} else E && !A.getDerivedStateFromProps && g.componentWillMount && g.componentWillMount(), E && g.componentDidMount && g.__h.push(g.componentDidMount);
g.context = ne, g.props = T, g.__P = t, g.__g &= -5, re = e.__r, ie = E ? 1 : 25;
do
g.__g &= -9, re && re(n), f = g.render(g.props, g.state = g.__s, g.context);
while (8 & g.__g && --ie);
E && (p.push.apply(g.__h, g.__k), g.__k = []), g.state = g.__s, g.getChildContext && (i = _({}, i, g.getChildContext())), E && r.__c && g.getSnapshotBeforeUpdate && (w = g.getSnapshotBeforeUpdate(y, b)), ae = f && f.type === x && f.key == null ? f.props.children : f, T.__P && (f = c, a = (t = T.__P).namespaceURI, l = o = null, r.props && r.props.__P != t && (r.__k.some(function(e) {
e && ue(e, e);
}), r.__k = null), c = r.__k && C(r, 0)), c = ee(t, ae, n, r, i, a, o, s, c, l, u), T.__P && (n.__e = null, c = f), n.__u &= -161, m && m.some(v), g.__h.length && s.push(g), 1 & g.__g && (g.__g &= -4);
} catch (t) {
if (s.length = h, n.__v = null, l || o) {
if (t && t.then) {
if (n.__u |= 128 | l, o) {
for (~(O = o.indexOf(c || void 0)) || (O = o.length); (k = o[O - 1]) && k.nodeType == 8;) O--;
for (; O < o.length; O++) if (k = o[O]) {
if (o[O] = null, D) {
if (k == ce) break;
} else {
if (k.nodeType != 8) break;
k.data.startsWith("$s") && (ce = oe(D = k));
}
}
}
if (!D) {
for (; c && c.nodeType == 8 && c.nextSibling;) c = c.nextSibling;
D = c;
}
(f = oe(D = n.__c.__z || (n.__c.__z = D))) ? (n.__e = D, c = f) : n.__e = c, c &&= c.nextSibling;
} else o && o.some(v);
} else n.__e = r.__e;
n.__k ||= r.__k || [], n.__k.some(function(e) {
e && (e.__ = n);
}), t && t.then || se(n), (f = r.__c) && f.__v != n && ((n.__c = f).__v = n), e.__e(t, n, r);
}
} else c = n.__e = le(r.__e, n, r, i, a, o, s, l, u, t);
return (f = e.diffed) && f(n), c;
}
function oe(e, t) {
if (e && e.nodeType == 8 && e.data.startsWith("$s")) for (var n = 1; e = e.nextSibling;) {
if (e.nodeType == 8) {
if (e.data.startsWith("$s")) n++;
else if (e.data.startsWith("/$s") && !--n) return e;
}
t && t.push(e);
}
}
function se(e) {
e && (e.__c && (e.__c.__g |= 4), e.__k && e.__k.some(se));
}
function ce(t, n, r) {
for (var i = 0; i < r.length;) O(r[i++], r[i++], r[i++]);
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
function le(t, n, r, i, a, o, s, c, l, u) {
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
for (d in w) y = w[d], d == "dangerouslySetInnerHTML" ? h = y : d == "children" || d in T || d == "value" && "defaultValue" in T || d == "checked" && "defaultChecked" in T || ie(t, d, null, y, a);
for (d in T) y = T[d], d == "children" ? _ = y : d == "dangerouslySetInnerHTML" ? p = y : d == "value" ? b = y : d == "checked" ? x = y : c && typeof y != "function" || w[d] === y || ie(t, d, y, w[d], a);
p ? (c || h && (p.__html == h.__html || p.__html == t.innerHTML) || (t.innerHTML = p.__html), n.__k = []) : (h && (t.textContent = ""), (E == "foreignObject" || a == "http://www.w3.org/1998/Math/MathML" && m.test(E)) && (a = "http://www.w3.org/1999/xhtml"), ee(u, _, n, r, i, a, o, s, o ? o[0] : r.__k && C(r, 0), c, l), o && o.some(v)), c && E != "textarea" || (d = "value", E == "progress" && b == null ? t.removeAttribute(d) : b == null || b === t[d] && (E != "progress" || b) || ie(t, d, b, w[d], a), d = "checked", x != null && x != t[d] && ie(t, d, x, w[d], a));
} else w === T || c && t.data == T || (t.data = T);
return t;
}
function O(t, n, r, i) {
try {
typeof t == "function" ? n ? n.__x = t(n) || 1 : (i &&= i.__c || i.__e) && (n = i.__x) && (i.__x = null, typeof n == "function" ? n() : t(null)) : t.current = n;
} catch (t) {
e.__e(t, r);
}
}
function ue(t, n, r) {
var i, a, o, s;
if (e.unmount && e.unmount(t), !(i = t.ref) || i.current && i.current != t.__e || O(i, null, n, t), i = t.__c) {
if (i.componentWillUnmount) try {
i.componentWillUnmount();
} catch (t) {
e.__e(t, n);
}
i.__P = i.__n = null;
}
if (i = t.__k) for (s = 0; s < i.length; s++) i[s] && ue(i[s], n, typeof t.type != "function" || r && !t.props.__P);
r || ((i = t.__c) && (i = i.__z) && (a = oe(i, o = [])) && (i == t.__e && o.some(v), v(a), v(i)), v(t.__e)), t.__e = t.__c = t.__ = null;
}
function de(e, t, n) {
return this.constructor(e, n);
}
function k(t, n) {
var r, i, a, o;
e.__ && e.__(t, n), n.nodeType == 9 && (n = n.documentElement), i = (r = t && 32 & t.__u) ? null : n.__k, n.__k = b(x, { children: [t] }), a = [], o = [], D(n, n.__k, i || f, f, n.namespaceURI, i ? null : n.firstChild ? g.call(n.childNodes) : null, a, i ? i.__e : n.firstChild, r, o), ce(a, n.__k, o), n.__k.props.children = null;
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
var A, j, fe, pe = Object.is, me = 0, he = [], ge = [], M = e, _e = M.__r, et = M.diffed, tt = M.__c, nt = M.unmount;
function rt(e) {
var t = A++;
M.__h && M.__h(j, t, me || e), me = 0;
var n = j.__H || (j.__H = {
__: [],
__h: []
});
return n.__[t] || (n.__[t] = {});
}
function it(e, t) {
var n = rt(3);
!M.__s && ht(n.__H, t) && (n.__P = !0, n.__ = e, n.u = t, j.__H.__h.push(n));
}
function at(e, t) {
var n = rt(4);
!M.__s && ht(n.__H, t) && (n.__P = !1, n.__ = e, n.u = t, j.__h.push(n));
}
function N(e) {
return me = 5, ot(function() {
return { current: e };
}, []);
}
function ot(e, t) {
var n = rt(7);
return ht(n.__H, t) && (n.__ = e(), n.__H = t), n.__;
}
function st() {
for (var e = rt(11), t = j.__v; !e.__;) {
var n = t.__c || t, r = n.__m || !t.__ && (n.__m = ["P0", 0]);
r && (e.__ = r[0] + "-" + r[1]++), t = t.__;
}
return e.__;
}
function ct(e) {
for (var t, n = [], r = function() {
try {
pt(t);
} catch (r) {
e ? M.__e(r, { __: (t = t.__P) && t.__v }) : (t.__c = function() {
throw r;
}, n.push(t));
}
}; t = ge.shift();) r();
ge = n;
}
function lt() {
var e;
do
for (ct(1); e = he.shift();) {
var t = e.__H;
if (e.__P && t) try {
t.__h.some(pt), t.__h.some(mt), t.__h = [];
} catch (n) {
t.__h = [], M.__e(n, e.__v);
}
}
while (ge.length);
}
M.__k = ct, M.__r = function(e) {
_e && _e(e);
var t = e.__c, n = t.__H;
n && (j == t ? t.__h = [] : (n.__h.some(pt), n.__h.some(mt)), n.__h = [], n.__.some(function(e) {
e.__N && (e.__ = e.__N), e.u = e.__N = void 0;
})), j = t, A = 0;
}, M.diffed = function(e) {
et && et(e);
var t = e.__c;
t && t.__H && (t.__H.__h.length && ft(he.push(t)), t.__H.__.some(function(e) {
e.u && (e.__H = e.u);
})), j = null;
}, M.__c = function(e, t) {
t.some(function(e) {
try {
e.__h.some(pt), e.__h = e.__h.filter(function(e) {
return !e.__ || mt(e);
});
} catch (t) {
e.__h = [function() {
throw t;
}];
}
}), tt && tt(e, t);
}, M.unmount = function(e) {
nt && nt(e);
var t, n, r = e.__c;
r && r.__H && (r.__H.__.some(function(r) {
try {
if (r.__P && r.__c) {
if (n === void 0) {
for (n = e.__; n && (!n.__c || !n.__c.__P);) n = n.__;
n &&= n.__c;
}
r.__P = n, ft(ge.push(r));
} else pt(r);
} catch (e) {
t = e;
}
}), r.__H = void 0, t && M.__e(t, r.__v));
};
var ut = typeof requestAnimationFrame == "function";
function dt(e) {
var t = function() {
clearTimeout(n), ut && cancelAnimationFrame(r), setTimeout(e);
}, n = setTimeout(t, 35), r = ut && requestAnimationFrame(t);
}
function ft(e) {
e != 1 && fe == M.requestAnimationFrame || ((fe = M.requestAnimationFrame) || dt)(lt);
}
function pt(e) {
var t = e.__c;
typeof t == "function" && (e.__c = void 0, t());
}
function mt(e) {
e.__c = e.__();
}
function ht(e, t) {
return !e || e.length != t.length || t.some(function(t, n) {
return !pe(t, e[n]);
});
}
var gt = Symbol.for("preact-signals");
function _t() {
if (an > 1) an--;
else {
var e, t = !1;
for ((function() {
var e = ln;
for (ln = void 0; e !== void 0;) {
var t = e.S;
if (t.v === e.v) for (var n = t.t; n !== void 0; n = n.x) n.i === e.i && (n.i = t.i);
e = e.o;
}
})(); rn !== void 0;) {
var n = rn;
for (rn = void 0, on++; n !== void 0;) {
var r = n.u;
if (n.u = void 0, n.f &= -3, !(8 & n.f) && fn(n)) try {
n.c();
} catch (n) {
t ||= (e = n, !0);
}
n = r;
}
}
if (on = 0, an--, t) throw e;
}
}
function en(e) {
if (an > 0) return e();
cn = ++sn, an++;
try {
return e();
} finally {
_t();
}
}
var tn, P = void 0;
function nn(e) {
var t = P, n = tn;
tn = P = void 0;
try {
return e();
} finally {
P = t, tn = n;
}
}
var rn = void 0, an = 0, on = 0, sn = 0, cn = 0, ln = void 0, un = 0;
function dn(e) {
if (P !== void 0) {
var t = e.n;
if (t === void 0 || t.t !== P) return t = {
i: 0,
S: e,
p: P.s,
n: void 0,
t: P,
e: void 0,
x: void 0,
r: t
}, P.s !== void 0 && (P.s.n = t), P.s = t, e.n = t, 32 & P.f && e.S(t), t;
if (t.i === -1) return t.i = 0, t.n !== void 0 && (t.n.p = t.p, t.p !== void 0 && (t.p.n = t.n), t.p = P.s, t.n = void 0, P.s.n = t, P.s = t), t;
}
}
function F(e, t) {
this.v = e, this.i = 0, this.n = void 0, this.t = void 0, this.l = 0, this.W = t?.watched, this.Z = t?.unwatched, this.name = t?.name;
}
F.prototype.brand = gt, F.prototype.h = function() {
return !0;
}, F.prototype.S = function(e) {
var t = this, n = this.t;
n !== e && e.e === void 0 && (e.x = n, this.t = e, n === void 0 ? nn(function() {
var e;
(e = t.W) == null || e.call(t);
}) : n.e = e);
}, F.prototype.U = function(e) {
var t = this;
if (this.t !== void 0) {
var n = e.e, r = e.x;
n !== void 0 && (n.x = r, e.e = void 0), r !== void 0 && (r.e = n, e.x = void 0), e === this.t && (this.t = r, r === void 0 && nn(function() {
var e;
(e = t.Z) == null || e.call(t);
}));
}
}, F.prototype.subscribe = function(e) {
var t = this;
return R(function() {
var n = t.value;
nn(function() {
return e(n);
});
}, { name: "sub" });
}, F.prototype.valueOf = function() {
return this.value;
}, F.prototype.toString = function() {
return this.value + "";
}, F.prototype.toJSON = function() {
return this.value;
}, F.prototype.peek = function() {
var e = this;
return nn(function() {
return e.value;
});
}, Object.defineProperty(F.prototype, "value", {
get: function() {
var e = dn(this);
return e !== void 0 && (e.i = this.i), this.v;
},
set: function(e) {
if (e !== this.v) {
if (on > 100) throw Error("Cycle detected");
{
let e = this;
an !== 0 && on === 0 && e.l !== cn && (e.l = cn, ln = {
S: e,
v: e.v,
i: e.i,
o: ln
});
}
this.v = e, this.i++, un++, an++;
try {
for (var t = this.t; t !== void 0; t = t.x) t.t.N();
} finally {
_t();
}
}
}
});
function I(e, t) {
return new F(e, t);
}
function fn(e) {
for (var t = e.s; t !== void 0; t = t.n) if (t.S.i !== t.i || !t.S.h() || t.S.i !== t.i) return !0;
return !1;
}
function pn(e) {
for (var t = e.s; t !== void 0; t = t.n) {
var n = t.S.n;
if (n !== void 0 && (t.r = n), t.S.n = t, t.i = -1, t.n === void 0) {
e.s = t;
break;
}
}
}
function mn(e) {
for (var t = e.s, n = void 0; t !== void 0;) {
var r = t.p;
t.i === -1 ? (t.S.U(t), r !== void 0 && (r.n = t.n), t.n !== void 0 && (t.n.p = r)) : n = t, t.S.n = t.r, t.r !== void 0 && (t.r = void 0), t = r;
}
e.s = n;
}
function hn(e, t) {
F.call(this, void 0, t), this.x = e, this.s = void 0, this.g = un - 1, this.f = 4;
}
hn.prototype = new F(), hn.prototype.h = function() {
if (this.f &= -3, 1 & this.f) return !1;
if ((36 & this.f) == 32 || (this.f &= -5, this.g === un)) return !0;
if (this.g = un, this.f |= 1, this.i > 0 && !fn(this)) return this.f &= -2, !0;
var e = P;
try {
pn(this), P = this;
var t = this.x();
(16 & this.f || this.v !== t || this.i === 0) && (this.v = t, this.f &= -17, this.i++);
} catch (e) {
this.v = e, this.f |= 16, this.i++;
}
return P = e, mn(this), this.f &= -2, !0;
}, hn.prototype.S = function(e) {
if (this.t === void 0) {
this.f |= 36;
for (var t = this.s; t !== void 0; t = t.n) t.S.S(t);
}
F.prototype.S.call(this, e);
}, hn.prototype.U = function(e) {
if (this.t !== void 0 && (F.prototype.U.call(this, e), this.t === void 0)) {
this.f &= -33;
for (var t = this.s; t !== void 0; t = t.n) t.S.U(t);
}
}, hn.prototype.N = function() {
if (!(2 & this.f)) {
this.f |= 6;
for (var e = this.t; e !== void 0; e = e.x) e.t.N();
}
}, Object.defineProperty(hn.prototype, "value", { get: function() {
if (1 & this.f) throw Error("Cycle detected");
var e = dn(this);
if (this.h(), e !== void 0 && (e.i = this.i), 16 & this.f) throw this.v;
return this.v;
} });
function L(e, t) {
return new hn(e, t);
}
function gn(e) {
var t = e.j;
if (e.j = void 0, typeof t == "function") {
an++;
var n = P;
P = void 0;
try {
t();
} catch (t) {
throw e.x = void 0, e.f &= -2, e.f |= 8, _n(e), t;
} finally {
P = n, _t();
}
}
}
function _n(e) {
for (var t = e.s; t !== void 0; t = t.n) t.S.U(t);
e.s = void 0, gn(e);
}
function er(e) {
if (P !== this) throw Error("Out-of-order effect");
mn(this), P = e, this.f &= -2;
try {
8 & this.f && _n(this);
} finally {
_t();
}
}
function tr(e, t) {
this.x = e, this.j = void 0, this.s = void 0, this.u = void 0, this.f = 32, this.name = t?.name, tn && tn.push(this);
}
tr.prototype.c = function() {
var e = this.S();
try {
if (8 & this.f || this.x === void 0) return;
var t = this.x();
typeof t == "function" && (this.j = t);
} finally {
e();
}
}, tr.prototype.S = function() {
if (1 & this.f) throw Error("Cycle detected");
this.f |= 1, this.f &= -9, gn(this), pn(this), an++;
var e = P;
return P = this, er.bind(this, e);
}, tr.prototype.N = function() {
2 & this.f || (this.f |= 2, this.u = rn, rn = this);
}, tr.prototype.d = function() {
this.x = void 0, this.f |= 8, 1 & this.f || _n(this);
}, tr.prototype.dispose = function() {
this.d();
};
function R(e, t) {
var n = new tr(e, t);
try {
n.c();
} catch (e) {
throw n.d(), e;
}
var r = n.d.bind(n);
return r[Symbol.dispose] = r, r;
}
var nr, rr, ir = typeof window < "u" && !!window.__PREACT_SIGNALS_DEVTOOLS__, ar = [];
R(function() {
nr = this.N;
})();
function or(t, n) {
e[t] = n.bind(null, e[t] || function() {});
}
function sr(e) {
if (rr) {
var t = rr;
rr = void 0, t();
}
rr = e && e.S();
}
function cr(e) {
var t = this, r = e.data, i = z(r);
i.name = "ReactiveDom", i.value = r;
var a = ot(function() {
for (var e = t, r = t.__v; r = r.__;) if (r.__c) {
r.__c.__$f |= 4;
break;
}
var a = L(function() {
var e = i.value.value;
return e === 0 ? 0 : !0 === e ? "" : e || "";
}), o = L(function() {
return !Array.isArray(a.value) && !n(a.value);
}), s = R(function() {
if (this.N = fr, o.value) {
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
cr.displayName = "ReactiveTextNode", Object.defineProperties(F.prototype, {
constructor: {
configurable: !0,
value: y(x, null).constructor
},
type: {
configurable: !0,
value: cr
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
}), or("__b", function(e, t) {
if (sr(), typeof t.type == "string") {
var n, r = t.props;
for (var i in r) if (i !== "children") {
var a = r[i];
a instanceof F && (n || (t.__np = n = {}), n[i] = a, r[i] = a.peek());
}
}
e(t);
}), or("__r", function(e, t) {
if (e(t), t.type !== x) {
sr();
var n, r = t.__c;
r && (r.__$f &= -2, (n = r.__$u) === void 0 && (r.__$u = n = function(e, t) {
var n;
return R(function() {
n = this;
}, { name: t }), n.c = e, n;
}(function(e) {
return function() {
var t;
ir && ((t = this.y) == null || t.call(this)), e.__$f |= 1, e.setState({});
};
}(r), typeof t.type == "function" ? t.type.displayName || t.type.name : ""))), sr(n);
}
}), or("__e", function(e, t, n, r) {
sr(), e(t, n, r);
}), or("diffed", function(e, t) {
sr();
var n;
if (typeof t.type == "string" && (n = t.__e)) {
var r = t.__np, i = t.props, a = n.U;
if (a) for (var o in a) {
var s = a[o];
s === void 0 || r && o in r || (s.d(), a[o] = void 0);
}
if (r) for (var c in a || (a = {}, n.U = a), r) {
var l = a[c], u = r[c];
l === void 0 ? (l = lr(n, c, u, i), a[c] = l) : l.o(u, i);
}
}
e(t);
});
function lr(e, t, n, r) {
var i = t in e && e.ownerSVGElement === void 0, a = I(n);
return {
o: function(e, t) {
a.value = e, r = t;
},
d: R(function() {
this.N = fr;
var n = a.value.value;
r[t] !== n && (r[t] = n, i ? e[t] = n : n != null && (!1 !== n || t[4] === "-") ? e.setAttribute(t, n) : e.removeAttribute(t));
})
};
}
or("unmount", function(e, t) {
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
}), or("__k", function(e) {
return nn(e);
}), or("__h", function(e, t, n, r) {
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
function z(e, t) {
return ot(function() {
return I(e, t);
}, []);
}
var ur = function(e) {
queueMicrotask(function() {
queueMicrotask(e);
});
};
function dr() {
en(function() {
for (var e; e = ar.shift();) nr.call(e);
});
}
function fr() {
ar.push(this) === 1 && (e.requestAnimationFrame || ur)(dr);
}
var pr = {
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
"talk.retracted": "Message retracted",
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
"file.options": "Options for {file}",
"file.sure": "Delete for everyone?",
"file.gone": "{file} was deleted",
"file.trouble": "This file cannot be opened right now.",
"form.optional": "optional",
"form.choose": "Select an option",
"refused.tooLong": "This message is too long. Shorten it and try again.",
"refused.text": "This text contains characters that cannot be sent. Edit it and try again.",
"refused.ended": "Not sent because the chat has ended.",
"refused.gone": "This chat is no longer available. Please start a new one.",
"refused.busy": "Too many requests. Please wait a moment and try again.",
"refused.service": "Chat is not available here. Please contact us another way.",
"refused.signIn": "Please sign in on this website first, then open the chat again.",
"refused.invitation": "This invitation has expired or was already used. Please ask for a new one.",
"refused.link": "This link is no longer valid. Please start a new chat.",
"refused.fileLarge": "This file is too large. The maximum size is {size}.",
"refused.fileFull": "Not sent because this chat has reached its file limit.",
"refused.fileType": "This file type is not allowed.",
"refused.fileHarmful": "This file was blocked by the virus scanner.",
"refused.fileEarly": "You can send files once an agent has joined.",
"refused.files": "File uploads are not available in this chat.",
"refused.other": "Something went wrong. Please try again."
}, B = I("en"), mr = I(null), hr = [
"ar",
"fa",
"he",
"ur"
], gr = "en", _r = [], ei = (e) => `⁨${e}⁩`;
function ti(e, t = {}) {
let n = I({
code: "en",
texts: e
}), r = async (r) => {
let i = t[r];
n.value = i ? {
code: r,
texts: (await i()).default
} : {
code: "en",
texts: e
};
};
return _r.push(r), gr !== "en" && r(gr).catch(() => {}), (t, r = {}) => {
let { code: i, texts: a } = n.value, o = a[t] ?? e[t];
return function(e, t, n) {
return e.replace(/\{(\w+)\}/g, (e, r) => {
let i = t[r];
return typeof i == "number" ? new Intl.NumberFormat(n).format(i) : i ?? e;
});
}(typeof o == "object" ? ni(o, i, r) : String(o), r, i);
};
}
function ni(e, t, { count: n = 0 }) {
return e[new Intl.PluralRules(t).select(Number(n))] ?? e.other;
}
function ri(e, t) {
for (let n of e) {
let e = n.toLowerCase().split(/[-_]/)[0] ?? "";
if (t.includes(e)) return e;
}
return "en";
}
var ii = (function() {
let e = typeof document < "u" && document.createElement("link").relList;
return e && e.supports && e.supports("modulepreload") ? "modulepreload" : "preload";
})(), ai = function(e, t) {
return new URL(e, t).href;
}, oi = {}, si = {}, ci = function(e) {
return e.pathname.endsWith(".css");
}, li = function(e, t, n) {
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
}, V = function(e, t, n) {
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
t = ai(t, n);
let i = (r = t, import.meta.resolve ? new URL(import.meta.resolve(r)) : new URL(r, import.meta.url)), o = ci(i);
return li(oi, i.href, () => {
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
let t = o ? e.styles : e.all, n = o ? si[i.href] : void 0;
if (!n && t.has(i.href)) return;
let r = document.createElement("link");
if (r.rel = o ? "stylesheet" : ii, o || (r.as = "script"), r.crossOrigin = "", r.href = i.href, a && r.setAttribute("nonce", a), n && delete si[i.href], n?.isConnected ? n.replaceWith(r) : document.head.appendChild(r), o) return new Promise((e, t) => {
let n = (a) => {
r.removeEventListener("load", n), r.removeEventListener("error", n), a.type === "error" ? (si[i.href] = r, t(Error(`Unable to preload CSS for ${i}`))) : e(a);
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
}, ui = {
ar: () => V(() => import("./customer-ar.js"), [], import.meta.url),
de: () => V(() => import("./customer-de.js"), [], import.meta.url),
es: () => V(() => import("./customer-es.js"), [], import.meta.url),
fr: () => V(() => import("./customer-fr.js"), [], import.meta.url),
it: () => V(() => import("./customer-it.js"), [], import.meta.url),
ja: () => V(() => import("./customer-ja.js"), [], import.meta.url),
nl: () => V(() => import("./customer-nl.js"), [], import.meta.url),
pl: () => V(() => import("./customer-pl.js"), [], import.meta.url),
pt: () => V(() => import("./customer-pt.js"), [], import.meta.url),
tr: () => V(() => import("./customer-tr.js"), [], import.meta.url),
zh: () => V(() => import("./customer-zh.js"), [], import.meta.url)
}, di = ["en", ...Object.keys(ui)], H = ti(pr, ui), fi = [
"byte",
"kilobyte",
"megabyte",
"gigabyte"
];
function pi(e) {
let t = e < 1e3 ? 0 : Math.min(3, Math.floor(Math.log2(e) / 10) || 1), n = e / 1024 ** t, r = t ? "short" : "long", i = {
style: "unit",
unit: fi[t] ?? "byte",
unitDisplay: r,
maximumFractionDigits: +(n < 10)
};
return new Intl.NumberFormat(B.value, i).format(n);
}
var mi = {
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
}, hi = ({ code: e, limit: t = 0 }) => H(e && mi[e] || "refused.other", { size: pi(t) }), gi = new Map();
function _i(e, t) {
let n = `${B.value} ${e}`, r = gi.get(n);
if (r) return r;
let i = new Intl.DateTimeFormat(B.value, t);
return gi.set(n, i), i;
}
var ea = {
hour: "numeric",
minute: "2-digit"
}, U = (e) => _i("time", ea).format(new Date(e)), ta = (e) => _i("full", {
dateStyle: "full",
timeStyle: "short"
}).format(new Date(e));
function na(e, t) {
let n = (e) => new Date(e).setHours(12, 0, 0, 0);
return Math.round((n(t) - n(e)) / 864e5);
}
function ra(e, t = Date.now()) {
let n = na(e, t);
if (n === 0 || n === 1) return function(e) {
let t = new Intl.RelativeTimeFormat(B.value, { numeric: "auto" }).format(e, "day");
return t.charAt(0).toLocaleUpperCase(B.value) + t.slice(1);
}(-n);
let r = new Date(e).getFullYear() === new Date(t).getFullYear(), i = {
weekday: "long",
day: "numeric",
month: "long"
};
return _i(r ? "day" : "year", r ? i : {
...i,
year: "numeric"
}).format(new Date(e));
}
var ia = {
day: 86400,
hour: 3600,
minute: 60,
second: 1
};
function aa(e) {
let [t, n] = Object.entries(ia).find(([, t]) => e % t === 0) ?? ["second", 1];
return new Intl.NumberFormat(B.value, {
style: "unit",
unit: t,
unitDisplay: "long"
}).format(e / n);
}
function W(e = crypto) {
return Array.from(e.getRandomValues(new Uint8Array(16)), (e) => e.toString(16).padStart(2, "0")).join("");
}
var oa = (e) => 20 + Math.random() * Math.min(4e3, 100 * 2 ** e), sa = (e) => new Promise((t) => setTimeout(t, e));
function ca(e, t) {
for (let n of e) globalThis.addEventListener?.(n, t, !0);
return () => {
for (let n of e) globalThis.removeEventListener?.(n, t, !0);
};
}
var la = (e) => e.type === "message" || e.type === "notice" && e.kind === "file";
function ua(e) {
let t = new Map(e.map((e) => [e.seq, e]));
for (let n of e) {
let e = n.type === "message_edited" && t.get(n.of);
e && e.type === "message" && t.set(n.of, {
...e,
text: n.text
}), n.type === "message_deleted" && (t.delete(n.seq), t.set(n.of, {
...n,
seq: n.of,
at: t.get(n.of)?.at ?? n.at
}));
}
return [...t.values()].sort((e, t) => e.seq - t.seq);
}
var da = (e, t) => [...e].map((e, n) => !t[0] || t.some(({ start: e, end: t }) => n >= e && n < t) ? "*" : e).join(""), fa = class {
constructor() {
this.skew = 0;
}
sync(e) {
let t = Date.parse(e ?? "") + 500 - Date.now();
Number.isNaN(t) || (this.skew = Math.abs(t) > 2e3 ? t : 0);
}
now() {
return Date.now() + this.skew;
}
secondsUntil(e) {
return Math.max(0, Math.ceil((Date.parse(e) - this.now()) / 1e3));
}
}, pa = (e) => e === 0 || e === 429 || e >= 500, G = class extends Error {
constructor(e, t, n) {
let r = t?.detail || t?.title;
super(r || (e ? `the server returned HTTP ${e}` : "the server cannot be reached")), this.status = e, this.details = t ?? {}, this.code = t?.code, this.retryAfterMs = Number(n) > 0 ? Number(n) * 1e3 : 0;
}
get retryable() {
return pa(this.status);
}
};
function ma(e, { path: t = {}, query: n = {} }) {
let r = Object.entries(n).filter(([, e]) => (e ?? "") !== "").map((e) => e.map((e) => encodeURIComponent(e ?? "")).join("=")).join("&");
return e.replace(/\{(\w+)\}/g, (e, n) => encodeURIComponent(t[n] ?? "")) + (r && `?${r}`);
}
var ha = class {
constructor(e) {
this.clock = new fa(), this.turn = 0, this.uid = () => W(this.options.crypto), this.request = async (e, t = {}) => {
let { turn: n } = this, { token: r, body: i, header: a, keepalive: o, timeoutMs: s = 1e4 } = t, [c, l = ""] = e.split(" "), u, d, f = new AbortController(), p = setTimeout(() => f.abort(), s);
try {
u = await (this.options.fetch ?? fetch)(this.url(ma(l, t)), {
method: c,
headers: {
...i === void 0 ? {} : { "Content-Type": "application/json" },
...r ? { Authorization: `Bearer ${r}` } : {},
...a
},
body: t.file ?? JSON.stringify(i),
signal: f.signal,
keepalive: o
}), d = await u.text();
} catch {
throw new G(0);
} finally {
clearTimeout(p), n === this.turn && !(u && u.status < 500) && (this.turn += 1);
}
this.clock.sync(u.headers.get("Date"));
let m = ga(d);
if (u.ok) return m;
throw new G(u.status, m, u.headers.get("Retry-After"));
}, this.call = this.request, this.options = e;
}
url(e) {
let { urls: t } = this.options;
return t[this.turn % t.length]?.replace(/\/$/, "") + e;
}
};
function ga(e) {
try {
return e ? JSON.parse(e) : null;
} catch {
return null;
}
}
async function _a(e, t = () => {}) {
for (let n = 0;; n += 1) try {
return await e();
} catch (e) {
if (!(e instanceof G) || !e.retryable) throw e;
t(e), await sa(Math.max(e.retryAfterMs, oa(n)));
}
}
var eo = 200, to = 4e3, no = 4, ro = 4, io = 5e3, ao = class {
constructor(e) {
this.responseTime = 0, this.backoff = 1, this.refilledAt = 0, this.silentSince = 0, this.unanswered = 0, this.timedWrite = null, this.probe = null, this.jitter = 1 + e / 4;
}
get delay() {
return Math.min(to, Math.max(eo, no * this.responseTime) * this.backoff) * this.jitter;
}
connected(e, t) {
this.measure(e, t), this.silentSince = t, this.unanswered = 0, this.timedWrite = this.probe = null;
}
written(e) {
this.unanswered === 0 && (this.silentSince = this.timedWrite = e), this.unanswered += 1;
}
received(e, t) {
let n = e.pong ? this.probe : null;
this.silentSince = t, this.probe = null, (n || e.ack || e.refused) && (this.measure(n ? n.sentAt : this.timedWrite, t), this.unanswered = n ? 0 : Math.max(0, this.unanswered - 1), this.timedWrite = null, this.backoff = 1);
}
dueAt(e) {
return this.probe?.nextAt ?? this.silentSince + (this.unanswered ? this.delay : e);
}
poll(e, t) {
let { probe: n, delay: r } = this;
return t < this.dueAt(e) ? null : n ? (n.nextAt = t + r, n.tries += 1, this.backoff *= 2, n.tries > ro ? "lost" : this.spend(t) ? "second" : null) : (this.probe = {
sentAt: t,
nextAt: t + r,
tries: 0
}, "ping");
}
spend(e) {
let t = Math.max(this.refilledAt, e);
return t - e > 3 * io ? !1 : (this.refilledAt = t + io, !0);
}
measure(e, t) {
e !== null && (this.responseTime += (Math.min(to, t - e) - this.responseTime) / 4);
}
}, oo = {
visible: 1500,
hidden: 25e3
}, so = {
after: 15e3,
longest: 3e3
}, co = 1, lo = class {
constructor(e) {
this.lastReceivedAt = 0, this.watchdog = new ao(Math.random()), this.socket = null, this.second = null, this.opened = !1, this.stopped = !1, this.attempt = 0, this.lastActiveAt = Date.now(), this.retryTimer = null, this.options = e;
}
start() {
this.stopListening = ca(["online", "visibilitychange"], () => this.isActive && this.probe()), this.connect();
}
stop() {
this.stopListening?.(), this.retryTimer && clearTimeout(this.retryTimer), this.retryTimer = null, this.stopped = !0, this.closeSocket();
}
get open() {
return this.socket?.readyState === co && this.opened;
}
send(e) {
return e.op !== "ping" && (this.lastActiveAt = Date.now()), this.open ? (this.socket?.send(JSON.stringify(e)), "id" in e && (this.watchdog.written(performance.now()), this.schedule()), !0) : (this.retryTimer && this.connect(), !1);
}
probe() {
this.retryTimer ? this.connect() : this.opened && this.check(0);
}
reconnect() {
this.socket && this.drop();
}
get isActive() {
return this.options.network.isActive ?? !globalThis.document?.hidden;
}
get pingAfter() {
return this.isActive ? this.options.pingAfterMs ?? oo.visible : oo.hidden;
}
schedule() {
clearTimeout(this.timer), this.opened && (this.timer = setTimeout(() => this.check(this.pingAfter), this.watchdog.dueAt(this.pingAfter) - performance.now()));
}
check(e) {
let t = this.watchdog.poll(e, performance.now());
t === "ping" && this.send({ op: "ping" }), t === "lost" && this.drop(), t === "second" && (this.closeSecond(), this.options.network.turn += 1, this.second = this.createSocket()), this.schedule();
}
createSocket() {
let e = performance.now(), { token: t, network: n, path: r } = this.options, i = n.url(`/${r()}`).replace(/^http/, "ws"), a = ["holdfast.v1", `bearer.${typeof t == "string" ? t : t()}`], o = new (n.options.WebSocket ?? WebSocket)(i, a);
return o.onerror = () => {}, o.onopen = () => this.onOpen(o, e), o;
}
connect() {
this.retryTimer && clearTimeout(this.retryTimer), this.retryTimer = null, this.socket = this.createSocket(), this.socket.onclose = ({ code: e }) => void this.drop(e);
let e = Math.min(8e3, 1e3 * 2 ** Math.max(0, this.attempt - 1));
this.timer = setTimeout(() => void this.drop(), e);
}
receive(e, t) {
this.lastReceivedAt = Date.now(), this.watchdog.received(t, performance.now()), this.closeSecond(), this.schedule(), t.pong || (this.lastActiveAt = this.lastReceivedAt), t.resume ? this.migrate(e, Date.now() + t.resume.within_ms / 2) : this.options.onFrame(t);
}
migrate(e, t) {
this.socket === e && (this.options.busy() && Date.now() < t ? setTimeout(() => this.migrate(e, t), 20) : (this.closeSocket(), this.options.network.turn += 1, this.options.onDisconnect(), this.connect()));
}
onOpen(e, t) {
e === this.second && (this.second = null, this.closeSocket(), this.options.onDisconnect()), this.socket = e, e.onmessage = ({ data: t }) => this.receive(e, JSON.parse(t)), e.onclose = ({ code: e }) => void this.drop(e), this.attempt = 0, this.lastReceivedAt = Date.now(), this.opened = !0, this.watchdog.connected(t, performance.now()), this.schedule(), this.options.onConnect();
}
closeSecond() {
this.second?.close(), this.second = null;
}
closeSocket() {
clearTimeout(this.timer), this.closeSecond();
let e = this.socket;
this.socket = null, this.opened = !1, e && (e.onopen = e.onmessage = e.onclose = null, e.close());
}
idleDelay() {
return this.attempt === 1 && Date.now() - this.lastActiveAt > so.after ? Math.random() * so.longest : 0;
}
async drop(e) {
let t = this.opened, n = t && this.options.busy() && this.watchdog.spend(performance.now());
if (this.closeSocket(), t && this.options.onDisconnect(), e === 4001 || e === 4002) return this.stop(), this.options.onEnd(e);
this.attempt += 1, this.options.network.turn += 1, !await (this.options.onLost?.(this.attempt) ?? !0) || this.stopped || this.socket || this.retryTimer || (n ? this.connect() : this.retryTimer = setTimeout(() => this.connect(), oa(this.attempt) + this.idleDelay()));
}
};
function uo() {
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
var fo = class {
constructor(e, t) {
this.area = uo(), this.hasFailed = !1, this.unsaved = new Set(), this.fail = () => {
this.hasFailed = !0, this.onFailure?.();
}, this.prefix = t;
try {
let t = typeof e == "string" ? globalThis[e] : e;
"getAllKeys" in t ? (this.backing = t, this.settled = this.load(t).catch(this.fail)) : (t.getItem("probe"), this.area = t);
} catch {
this.fail();
}
}
async load(e) {
for (let t of await e.getAllKeys()) t.startsWith(this.prefix) && this.area.setItem(t, await e.getItem(t) ?? "");
}
write(e, t) {
let n = (t, n) => n ? t.setItem(e, n) : t.removeItem(e), { area: r, backing: i, unsaved: a } = this;
try {
n(r, t);
} catch {
this.fail();
}
i && !a.has(e) && (a.add(e), this.settled = this.settled?.then(() => a.delete(e) && n(i, r.getItem(e))).catch(this.fail));
}
get(e) {
try {
return JSON.parse(this.area.getItem(this.prefix + e) ?? "null");
} catch {
return null;
}
}
set(e, t) {
this.write(this.prefix + e, JSON.stringify(t));
}
remove(e) {
this.write(this.prefix + e, null);
}
clear(e) {
for (let t of this.keys(e)) this.remove(t);
}
keys(e) {
return Array.from({ length: this.area.length }, (e, t) => this.area.key(t) ?? "").filter((t) => t.startsWith(this.prefix + e)).map((e) => e.slice(this.prefix.length));
}
}, po = 3e3, mo = (e) => `${e.seq} ${e.at} ${e.type}`, ho = 0;
function go() {
return ho = Math.max(ho + 1, Date.now() * 1e3);
}
var _o = class {
constructor(e) {
this.seq = 0, this.live = !1, this.inFlight = null, this.fingerprints = new Map(), this.unverified = !1, this.verifyFailed = !1, this.isDisposed = !1, this.options = e;
let { name: t, store: n } = e;
this.knownSeq = n.get(`${t}.seq`) ?? 0;
let r = n.keys(`${t}.out.`).map((e) => n.get(e));
this.outbox = r.filter((e) => !!e?.frame).sort((e, t) => e.n - t.n);
}
get from() {
return this.verifyFailed ? this.seq : Math.max(0, this.seq - 1);
}
resume() {
let { from: e } = this;
return this.unverified = this.seq > 0 && !this.verifyFailed, this.verifyFailed = !1, e;
}
matchesHistory(e) {
return e.seq > this.seq ? !this.unverified : (e.seq === this.seq && (this.unverified = !1), this.fingerprints.get(e.seq) === mo(e));
}
accept(e) {
if (e.seq <= this.seq || this.isDisposed) return;
this.seq = e.seq, this.fingerprints.set(e.seq, mo(e)), this.seq > this.knownSeq && (this.knownSeq = this.seq, this.options.store.set(`${this.options.name}.seq`, this.knownSeq));
let t = this.outbox.find((t) => t.seq === e.seq || e.id && t.frame.id === e.id);
this.options.onEvent(e), t && this.remove(t);
}
post(e) {
let t = {
...e,
id: e.id ?? (this.options.uid ?? W)()
};
(e.op === "send" || e.op === "notice") && (t.after = Math.min(t.after ?? 1e400, this.knownSeq));
let n = {
n: go(),
at: new Date().toISOString(),
frame: t,
state: "sending"
};
return this.outbox.push(n), this.persist(n), this.changed(), this.live || this.options.onOffline?.(), t.id;
}
connected() {
this.live = !0, clearTimeout(this.verifyTimer), this.verifyTimer = setTimeout(() => {
this.unverified && (this.verifyFailed = !0, this.options.onUnverified());
}, po), this.sendNext();
}
get busy() {
return this.live && this.inFlight !== null;
}
disconnected() {
this.live = !1, this.inFlight = null;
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
pa(n) || r === "unknown" ? setTimeout(() => this.sendNext(), Math.max(i, 500 + Math.random() * 500)) : (a.state = "refused", a.refusal = e, a.frame.text ? this.persist(a) : this.unpersist(a), this.changed());
}
end() {
for (let { frame: e, state: t } of this.outbox) e.op === "send" && t === "sending" && this.reject({
id: e.id,
status: 410,
code: "session_closed"
});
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
this.disconnected(), clearTimeout(this.verifyTimer), this.isDisposed = !0, t.clear(`${e}.`);
}
sendNext() {
if (!this.live || this.inFlight) return;
let e = this.outbox.find((e) => e.state === "sending");
if (!e) return;
this.inFlight = e.frame.id, e.tried || (e.tried = !0, this.persist(e));
let t = () => this.inFlight === e.frame.id && this.options.transmit(e.frame), { settled: n } = this.options.store;
n ? n.then(t) : t();
}
clearInFlight(e) {
this.inFlight === e && (this.inFlight = null);
}
persist(e) {
this.isDisposed || this.options.store.set(`${this.options.name}.out.${e.n}`, e);
}
unpersist(e) {
this.options.store.remove(`${this.options.name}.out.${e.n}`);
}
changed() {
this.options.onOutbox(this.outbox), this.sendNext();
}
};
function es(e, t) {
if (t.event && !e.matchesHistory(t.event)) e.rewind();
else if (t.event) e.accept(t.event);
else if (t.ack) e.acknowledge(t.ack);
else if (t.refused) e.reject(t.refused);
else return !1;
return !0;
}
var ts = 30, ns = 8e3, rs = class {
constructor(e) {
this.mine = new Set(), this.eventList = [], this.partyMap = new Map(), this.answerMap = new Map(), this.readUpTo = 0, this.typingMap = new Map(), this.flushedAt = -30, this.typingTimers = new Map(), this.markedRead = 0;
let { session: t, store: n, transmit: r, reconnect: i, probe: a } = e;
this.options = e, this.session = t, this.thread = new _o({
name: `session.${t}`,
store: n,
transmit: r,
uid: e.uid,
onEvent: (e) => this.apply(e),
onOutbox: () => this.scheduleFlush(),
onRewind: () => {
this.clear(), i();
},
onUnverified: i,
...a && { onOffline: a }
});
}
isMine(e) {
return e !== void 0 && this.mine.has(e);
}
party(e) {
return e === void 0 ? void 0 : this.partyMap.get(e);
}
setTyping({ party: e, on: t, preview: n = "" }) {
clearTimeout(this.typingTimers.get(e)), this.typingTimers.delete(e);
let r = new Map(this.typingMap);
r.delete(e), t && !this.mine.has(e) && (r.set(e, n), this.typingTimers.set(e, setTimeout(() => this.setTyping({
party: e,
on: !1
}), ns))), (r.size || this.typingMap.size) && (this.typingMap = r, this.scheduleFlush());
}
markRead() {
let e = this.eventList.filter((e) => la(e) && e.by !== void 0 && !this.mine.has(e.by)).pop();
!e || e.seq <= this.markedRead || !this.thread.live || (this.markedRead = e.seq, this.thread.post({
op: "notice",
kind: "read",
seq: e.seq
}));
}
dispose() {
clearTimeout(this.flushTimer);
for (let e of this.typingTimers.values()) clearTimeout(e);
this.thread.dispose();
}
redact({ of: e, ranges: t, field: n }) {
this.eventList = this.eventList.map((r) => {
if (r.seq !== e) return r;
let { content: i, answer: a, ...o } = r, s = n === "text" ? r : o, c = n ?? "text";
return this.answerMap = new Map([...this.answerMap].filter(([, e]) => e !== a)), {
...s,
[c]: s[c] && da(s[c], t)
};
});
}
apply(e) {
e.type === "message_redacted" && this.redact(e), e.type === "joined" && this.addParty(e.party), e.type === "notice" && this.applyNotice(e), e.type === "message" && e.answer && (this.answerMap = new Map(this.answerMap).set(e.answer.to, e.answer)), this.eventList.push(e), this.options.onEvent?.(e), la(e) && e.by !== void 0 && this.setTyping({
party: e.by,
on: !1
}), this.scheduleFlush();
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
e >= ts ? this.flush() : this.flushTimer = setTimeout(() => this.flush(), ts - e);
}
flush() {
clearTimeout(this.flushTimer), this.flushTimer = void 0, this.flushedAt = performance.now(), this.options.onChange();
}
}, is = class {
constructor(e, t) {
this.announced = new fo("localStorage", `holdfast.signOuts.${e}.`), this.handledByTab = new fo("sessionStorage", this.announced.prefix), this.handled = new Map(this.handledByTab.keys("").map((e) => [e, this.handledByTab.get(e)])), this.clearTab = t;
for (let e of ["storage", "pageshow"]) globalThis.addEventListener?.(e, () => this.check());
this.check();
}
announce(e) {
this.announced.set(e, W()), this.handle(e);
}
check() {
for (let e of this.announced.keys("")) this.announced.get(e) !== this.handled.get(e) && this.handle(e);
}
handle(e) {
let t = this.announced.get(e);
this.handled.set(e, t), this.handledByTab.set(e, t), this.clearTab(e);
}
}, as = import.meta.url, os = new URL("..", as), { clock: ss, request: cs } = new ha({ urls: [os.href] }), ls = (e) => `#${e.map((e) => Math.round(e).toString(16).padStart(2, "0")).join("")}`;
function us(e) {
let [t, n, r] = e.map((e) => {
let t = e / 255;
return t <= .04045 ? t / 12.92 : ((t + .055) / 1.055) ** 2.4;
});
return .2126 * t + .7152 * n + .0722 * r;
}
var ds = (e) => us(e) > .179 ? "#000" : "#fff";
function fs(e, t) {
let [n, r] = [us(e), us(t)].sort((e, t) => t - e);
return (n + .05) / (r + .05);
}
var ps = [
255,
255,
255
], ms = [
0,
0,
0
], hs = (e, t, n) => e.map((e, r) => e + ((t[r] ?? 0) - e) * n);
function gs(e, t) {
let n = us(t) > .4 ? ms : ps;
for (let r = 0; r < 1; r += .04) {
let i = hs(e, n, r);
if (fs(i, t) >= 4.6) return i;
}
return n;
}
function _s(e, t) {
let n = function(e) {
let t = /^#?([0-9a-f]{3}|[0-9a-f]{6})$/i.exec(e.trim())?.[1], n = t?.match(t.length === 3 ? /./g : /../g);
return n ? n.map((e) => Number.parseInt(e.repeat(3 - e.length), 16)) : null;
}(e);
if (!n) return null;
let r = t ? [
31,
41,
44
] : ps, i = gs(n, r), a = fs(n, ps) > 1.2 && fs(n, ps) < 3, o = a ? n : gs(n, ps), s = fs(i, ps) >= 4.5 ? ps : ms;
return {
"--accent": ls(i),
"--on-accent": ls(s),
"--call": ls(o),
"--on-call": ds(o),
...a && {
"--fill": ls(n),
"--on-fill": ds(n)
},
"--mine": ls(hs(n, r, .84))
};
}
var ec = new fo("localStorage", "holdfast."), tc = () => ec.set("hasWidget", !0);
function nc(e) {
ec.get("hasWidget") || ec.remove(e);
}
var rc = new URLSearchParams(location.search), ic = function() {
let e = new URLSearchParams(location.hash.slice(1)), t = e.get("session") ?? "", n = [
"invitation",
"resume",
"unsubscribe"
].find((t) => e.has(t)), r = n ? `link.invited.${t}/${n}` : history.state?.link;
if (!r) return e;
if (window.addEventListener("pageshow", ({ persisted: e }) => {
e && nc(r), e && !ec.get(r) && (document.body.replaceChildren(), location.reload());
}), n) return ec.set(r, `${e}`), history.replaceState({ link: r }, "", `${location.pathname}${location.search}#${new URLSearchParams({ session: t })}`), e;
let [i] = performance.getEntriesByType("navigation");
return i?.type !== "reload" && nc(r), new URLSearchParams(ec.get(r) ?? "");
}(), ac = ic.get("invitation"), oc = ic.get("session");
function sc(e) {
let t = ic.get(e);
return oc && t ? {
session: oc,
token: t
} : null;
}
var K = {
service: rc.get("service")?.trim() || "support",
title: rc.get("title") ?? "",
language: rc.get("language") ?? "",
accent: rc.get("accent") ?? "",
theme: rc.get("theme") ?? "",
invited: ac && oc ? {
invitation: ac,
session: oc
} : null,
resume: sc("resume"),
unsubscribe: sc("unsubscribe"),
notify: ic.has("notify")
}, cc = [K.language.replace("_", "-"), ...navigator.languages].filter(Boolean), lc = window.parent !== window, uc = lc ? void 0 : window.HoldfastHost, dc = lc || !!uc, fc = {
send: "POST /v1/sessions/{session}/messages",
notice: "POST /v1/sessions/{session}/notices",
typing: "POST /v1/sessions/{session}/typing",
data: "POST /v1/sessions/{session}/data",
leave: "POST /v1/sessions/{session}/leave",
close: "POST /v1/sessions/{session}/close"
}, pc = class {
constructor(e) {
this.polling = !1, this.pollLoop = 0, this.stopped = !1;
let { thread: t, onState: n, onEnd: r } = e;
this.options = e, this.socket = new lo({
path: () => `v1/sessions/${e.session}/ws?from=${t.from}`,
token: e.token,
network: e.network,
onFrame: (e) => this.receive(e),
onConnect: () => {
this.polling = !1, t.resume(), n("connected"), t.connected();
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
e.typing ? this.options.onTyping(e.typing) : es(this.options.thread, e);
}
async onLost(e) {
if (this.polling) return sa(3e4).then(() => !0);
if (this.options.onState("reconnecting"), e < 3 || e % 3 != 0) return !0;
try {
await this.fetch(0);
} catch (e) {
return !this.stopIfFatal(e);
}
return this.stopped || this.poll(), !0;
}
stopIfFatal(e) {
return !(e instanceof G) || ![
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
}, a = {
token: r(),
path: { session: t },
query: i,
timeoutMs: (e + 10) * 1e3
}, o = await this.options.network.call("GET /v1/sessions/{session}/events", a).catch((e) => {
throw e.code === "rewound" && n.rewind(), e;
});
for (let e of o.events) n.accept(e);
}
async poll() {
let { thread: e, onState: t } = this.options, n = ++this.pollLoop;
this.polling = !0, t("connected"), e.connected();
for (let e = 0; this.polling && !this.stopped && n === this.pollLoop;) {
try {
await this.fetch(20), e = 0;
} catch (r) {
if (this.stopIfFatal(r) || n !== this.pollLoop) return;
e += 1, t("reconnecting"), await sa(oa(e));
}
e === 0 && this.polling && t("connected");
}
}
async post(e, t = !1) {
let { session: n, thread: r, token: i } = this.options, { op: a, ...o } = e, { id: s } = o, { watchdog: c } = this.socket, l = performance.now(), u = () => this.polling && r.outbox.some((e) => e.frame.id === s && e.state === "sending"), d = setTimeout(() => !t && u() && c.spend(performance.now()) && this.post(e, !0), 2 * c.delay);
try {
let e = await this.options.network.request(fc[a] ?? "", {
token: i(),
path: { session: n },
body: o
});
c.measure(l, performance.now()), t && u() && this.poll(), s && r.acknowledge({
...e,
id: s
});
} catch (e) {
if (!s || t || !(e instanceof G)) return;
let { status: n, code: i, message: a, retryAfterMs: o } = e;
r.reject({
...e.details,
id: s,
status: n,
code: i,
detail: a,
retry_ms: o
});
} finally {
clearTimeout(d);
}
}
}, mc = 3e3, hc = 6e4, gc = 50, _c = ({ reply: e, async: t }) => !!(e?.deferred || e?.parked || t && e?.opens_at), el = class {
constructor(e, t) {
this.isQueued = !1, this.status = null, this.turn = 0, this.load = e, this.onChange = t;
}
follow(e) {
if (e.type === "joined" && e.party.role === "agent") return this.over();
e.type === "queued" && (this.isQueued = !0);
let t = e.type === "data" ? Object.keys(e.set ?? {}) : [], n = e.type === "message" && this.status?.reply?.needs_message;
(t.includes("system.deferred") || t.includes("customer.email") || n || e.type === "queued" || e.type === "left") && this.schedule(gc);
}
over() {
this.cancel(), this.isQueued = !1, this.status = null;
}
cancel() {
this.turn += 1, clearTimeout(this.timer);
}
schedule(e) {
this.cancel(), this.timer = setTimeout(() => void this.read(), e);
}
async read() {
let { turn: e } = this, t = await this.load().catch(() => null);
if (e !== this.turn || (t && t.state !== "online" ? this.over() : t && (this.status = t), this.onChange(), e !== this.turn)) return;
let n = t && _c(t);
(!t || n || this.isQueued) && this.schedule((n ? hc : mc) + Math.random() * 1e3);
}
}, tl = 36e5, nl = 24 * tl, rl = 6e5;
function il(e, t) {
return e.add(t), () => void e.delete(t);
}
var al = class {
constructor(e, t) {
this.listeners = new Set(), this.eventListeners = new Set(), this.line = "connecting", this.ended = "", this.step = "", this.questionSeq = 0, this.eventCount = -1, this.isStopped = !1, this.deviceRequests = Promise.resolve(), this.getSnapshot = () => this.state, this.subscribe = (e) => il(this.listeners, e), this.publish = () => {
let { transcript: e, ended: t, step: n } = this, { status: r, isQueued: i } = this.queue, a = this.eventCount === e.eventList.length ? this.state.events : ua(e.eventList), o = a.find((e) => e.seq === this.questionSeq);
this.eventCount = e.eventList.length, this.state = {
events: a,
parties: e.partyMap,
outbox: e.thread.outbox.map((e) => ({ ...e })),
typists: e.typingMap,
answers: e.answerMap,
read: e.readUpTo,
queue: i ? { ...r?.queue } : null,
status: r,
question: o?.type === "message" && (n || !t) ? o : null,
step: n,
connection: t || this.isStopped ? "ended" : this.line,
ended: t,
storageFailed: this.client.store.hasFailed
}, ol(this.listeners, void 0);
};
let { session: n, party: r } = t, { network: i, store: a } = e;
this.session = n, this.party = r, this.client = e, this.visit = t, this.queue = new el(() => e.call("GET /v1/sessions/{session}", this.access), this.publish), this.transcript = new rs({
session: n,
store: a,
uid: i.uid,
isMe: (e) => e.party === r,
transmit: (e) => this.connection.transmit(e),
reconnect: () => this.connection.reconnect(),
probe: () => this.connection.probe(),
onEvent: (e) => this.apply(e),
onChange: this.publish
}), this.connection = new pc({
session: n,
network: i,
token: () => t.token,
thread: this.transcript.thread,
onTyping: (e) => this.transcript.setTyping(e),
onState: (e) => {
this.line = e, this.publish();
},
onEnd: (e) => {
this.step = "", this.ended ||= e, e === "over" && this.transcript.thread.end(), this.stop();
}
}), a.onFailure = this.publish, this.connection.start(), this.renewal = setInterval(() => this.renew(), tl), this.renew();
}
onEvent(e) {
return il(this.eventListeners, e);
}
get access() {
return {
token: this.visit.token,
path: { session: this.session }
};
}
send(e, t) {
let { thread: n } = this.transcript, r = n.post({
op: "send",
text: e,
...t
});
return this.isStopped && (this.ended === "over" || this.ended === "reset") && n.end(), r;
}
answer(e, t) {
return this.send(e, { answer: t });
}
discard(e) {
this.transcript.thread.remove(e);
}
setData(e) {
this.transcript.thread.post({
op: "data",
set: e
});
}
upload(e, t) {
let { request: n, uid: r } = this.client.network, i = {
file: e,
query: {
id: r(),
name: t
},
timeoutMs: rl
};
return _a(() => n("POST /v1/sessions/{session}/files", {
...this.access,
...i
}), (e) => {
if (this.isStopped || e.code === "no_file_store") throw e;
});
}
async fileUrl(e) {
let t = {
token: this.visit.token,
path: {
session: this.session,
seq: e
}
}, { url: n } = await _a(() => this.client.call("GET /v1/sessions/{session}/files/{seq}", t));
return this.client.network.url(n);
}
typing(e, t) {
this.transcript.thread.live && this.connection.transmit({
op: "typing",
on: e,
...e ? { preview: t } : {}
});
}
markRead() {
this.transcript.markRead();
}
registerDevice(e, t = this.visit.device ?? this.client.network.uid()) {
let n = {
token: this.visit.token,
path: {
session: this.session,
device: t
}
};
this.client.update(this.visit, { device: t });
let r = () => this.client.call("DELETE /v1/sessions/{session}/push/{device}", n), i = () => this.client.stored?.session === this.session || !this.isStopped, a = () => _a(async () => {
e && i() && await this.client.call("PUT /v1/sessions/{session}/push/{device}", {
...n,
body: e
}), e && i() || await r();
});
return this.deviceRequests = this.deviceRequests.then(a, a), this.deviceRequests;
}
leave(e) {
this.transcript.thread.post({
op: "leave",
then: e
});
}
close() {
this.transcript.thread.post({ op: "close" });
}
async reopen() {
let { client: e } = this;
return e.open(this.visit, await e.retry(() => e.call("POST /v1/sessions/{session}/reopen", this.access)));
}
async followUp() {
let { client: e } = this, t = e.watch(), n = await e.call("POST /v1/sessions/{session}/follow-up", this.access);
return n && t() ? e.open(this.visit, n) : null;
}
forget() {
this.client.forget(this.visit), this.transcript.dispose();
}
stop() {
this.isStopped = !0, clearInterval(this.renewal), this.connection.stop(), this.queue.over(), this.publish();
}
clear() {
this.ended = "reset", this.visit.token = this.step = "", this.transcript.dispose(), this.transcript.thread.outbox = [], this.transcript.clear();
}
apply(e) {
this.transcript.eventList.length === 1 && (this.ended = this.step = ""), e.type === "flow" && (this.step = e.state === "begun" ? e.step : ""), (e.type === "closed" || e.type === "left" && e.party === this.party) && (this.ended = "over"), e.type === "message" && e.content && !/link|media/.test(e.content.type) && (this.questionSeq = e.seq), e.type === "message" && e.by === this.party && (this.questionSeq = 0), this.ended || this.isStopped ? this.queue.over() : this.queue.follow(e), e.type === "joined" && this.publish(), ol(this.eventListeners, e);
}
async renew() {
let { issued: e = 0, expires_at: t } = this.visit;
if (Date.now() < Math.min(e + nl, Date.parse(t) - nl)) return;
let n = await this.client.call("POST /v1/sessions/{session}/token", this.access).catch(() => null);
n && this.visit.token && this.client.update(this.visit, {
...n,
issued: Date.now()
});
}
};
function ol(e, t) {
for (let n of e) queueMicrotask(() => e.has(n) && n(t));
}
var sl = [
1e3,
2e3,
2e3
];
function cl(e, t = () => {}) {
let n = 0;
return () => {
let r;
return new Promise((i, a) => {
let o = () => {
let e = sl[n];
e && (r = setTimeout(s, e * (1 + Math.random() / 4)));
}, s = () => {
n += 1, t(), e().then(i, (e) => {
e instanceof G && e.retryable || a(e);
}), o();
};
e().then(i, a), o();
}).finally(() => clearTimeout(r));
};
}
function ll(e) {
let t = e;
try {
let n = atob((e.split(".")[1] ?? "").replaceAll("-", "+").replaceAll("_", "/"));
t = JSON.parse(decodeURIComponent(escape(n))).sub ?? e;
} catch {}
return new TextEncoder().encode(t).reduce((e, t) => BigInt.asUintN(64, (e ^ BigInt(t)) * 1099511628211n), 14695981039346656037n).toString(16).padStart(16, "0");
}
var ul = (e) => !!e?.session;
function dl(e, t, n) {
let { key: r, contact: i, data: a, invitation: o, resume: s, continues: c, invited: l = "" } = t;
if (s) return e("POST /v1/sessions/{session}/resume", {
path: { session: l },
body: { token: s }
});
let [u, d, f] = [
t.nick,
t.text,
t.identity
].map((e) => e || void 0), p = { "Idempotency-Key": r };
return c && d ? e("POST /v1/sessions/{session}/continue", {
path: { session: l },
token: c,
header: p,
body: { text: d }
}) : o ? e("POST /v1/sessions/{session}/join", {
path: { session: l },
header: p,
body: {
invitation: o,
nick: u
}
}) : e("POST /v1/sessions", {
header: p,
body: {
service: n,
nick: u,
text: d,
contact: i,
data: a,
identity: f
}
});
}
var fl = 3e3;
function pl(e) {
let { urls: t, service: n, name: r = n, storage: i, crypto: a = globalThis.crypto, ...o } = e, s = (e, t, n) => {
if (!t) throw TypeError(`Holdfast: ${e} must be ${n}`);
};
s("urls", t?.[0] && t.every?.((e) => /^https?:\/\/[^?#\s]+$/.test(e)), "a list of HTTP URLs"), s("service", n?.trim?.(), "a name"), s("name", r?.trim?.(), "a name"), s("storage", !i || !!i.setItem && ("key" in i || i.getAllKeys), "like localStorage or AsyncStorage"), s("crypto", a?.getRandomValues, "an object with getRandomValues");
let c = {
fetch: globalThis.fetch,
WebSocket: globalThis.WebSocket,
identity: s,
onRetry: s
};
for (let e of Object.keys({
...c,
...o
})) s(e, e in c, "a known option"), s(e, typeof (o[e] ?? c[e]) == "function", "a function");
return new hl(e);
}
var ml = (e) => e ? ll(e) : "", hl = class {
constructor(e) {
this.turn = 0, this.options = e, this.network = new ha(e), this.call = this.network.call, this.clock = this.network.clock, this.store = new fo(e.storage ?? "localStorage", "holdfast."), this.key = `visit.${e.name ?? e.service}`;
}
service(e) {
return _a(() => this.call("GET /v1/services/{service}", {
path: { service: this.options.service },
query: { language: e }
}));
}
async start(e = {}) {
let t = await this.identify();
if (this.creation) throw Error("Holdfast: start is in progress");
this.forget();
let n = {
...e,
key: this.network.uid(),
identity: t,
subject: ml(t)
};
return this.store.set(this.key, n), this.create(n);
}
async resume({ preferStored: e = !1 } = {}) {
let t = await this.identify(), { service: n, identity: r } = this.options, [i, a] = [this.stored, ml(t)];
if (this.unregister(), i?.subject && r && !t) return this.stop(), null;
if (i && !ul(i)) return this.create(i);
if (t && (!i || Date.parse(i.expires_at) < Date.now())) {
let e = await this.retry(async (e) => (e && (t = await this.refresh(a) ?? t), this.call("POST /v1/sessions/current", { body: {
service: n,
identity: t ?? ""
} }))).catch((e) => {
if (e.status !== 405) throw e;
});
if (this.stored?.key !== i?.key) return this.resume();
if (e) return this.open({
key: this.network.uid(),
...i,
subject: a
}, e);
} else if (t && i && !e) {
let e = this.watch(), n = await this.findSuccessor(i, t).catch(() => null);
e() || gl();
let r = this.store.keys(`session.${i.session}.out.`).map((e) => this.store.get(e)), o = n?.session !== i.session && r.some((e) => e?.frame?.text);
if (n && !o && this.stored?.token === i.token) return this.open({
...i,
subject: a
}, n);
if (JSON.stringify(this.stored) !== JSON.stringify(i)) return this.resume({ preferStored: !0 });
}
return i && this.open({
...i,
subject: a || i.subject
});
}
async reset() {
let { store: e, current: t } = this;
this.stop(), t?.clear(), e.settled && await e.settled;
let { session: n, token: r, device: i } = this.stored ?? {};
i && e.set(`unregister.${n}`, {
token: r,
path: {
session: n,
device: i
}
}), this.forget(), e.set(`reset.${this.key}`, this.network.uid()), this.unregister(), await e.settled;
}
stop() {
this.turn += 1, this.current?.stop(), this.stopListening?.(), this.current = this.creation = void 0;
}
setActive(e) {
this.network.isActive = e, e && this.wake();
}
wake() {
this.current?.connection.probe();
}
get stored() {
let e = this.store.get(this.key);
return e?.key ? e : null;
}
forget(e = this.stored) {
this.stop(), this.store.clear(`session.${e?.session}.`), this.stored?.key === e?.key && this.store.remove(this.key);
}
update(e, t) {
let { stored: n } = this;
Object.assign(e, t), n?.session === e.session && this.store.set(this.key, {
...n,
...t
});
}
open(e, t) {
let n = t ? {
...e,
...t,
issued: Date.now()
} : e;
if ((this.stored ?? n).key === n.key && this.store.set(this.key, n), !t && this.current?.session === n.session) return this.current;
this.current && this.stop(), e.session !== n.session && this.store.clear(`session.${e.session}.`);
let [r, i] = [new al(this, n), this.watch()];
return this.stopListening = ca(["storage", "pageshow"], () => {
i() || (this.stop(), r.clear());
}), this.current = r, r;
}
async retry(e) {
let t = this.watch(), n = 0, r = await _a(cl(async () => t() ? e(n++ > 0) : gl(), () => this.network.turn++), this.options.onRetry);
return t() ? r : gl();
}
watch() {
let e = () => `${this.turn} ${this.store.get(`reset.${this.key}`)}`, t = e();
return () => e() === t;
}
async identify() {
let { turn: e } = this;
await this.store.settled;
let t = this.watch(), n = await this.options.identity?.() || void 0;
e === this.turn && t() || gl();
let { stored: r } = this;
return n && r && r.subject !== "" && r.subject !== ml(n) && await this.reset(), n;
}
async findSuccessor({ session: e, token: t, party: n }, r) {
let i = fl, a = await this.call("GET /v1/sessions/{session}", {
token: t,
path: { session: e },
timeoutMs: i
}).then(({ state: e, parties: t }) => e === "online" && t.some((e) => e.party === n), (e) => e.retryable), o = {
service: this.options.service,
identity: r
};
return a ? null : this.call("POST /v1/sessions/current", {
body: o,
timeoutMs: i
});
}
async refresh(e) {
try {
let t = e && await this.options.identity?.();
return t && ml(t) === e ? t : void 0;
} catch {
throw new G(0);
}
}
create(e) {
let { key: t, subject: n, contact: r, invitation: i, text: a } = e, { turn: o } = this;
return this.creation ??= this.retry(async () => (await this.store.settled, dl(this.call, {
...e,
identity: await this.refresh(n) ?? e.identity
}, this.options.service))).then((e) => {
this.creation = void 0;
let o = this.open({
key: t,
subject: n,
email: r?.email
}, e);
return i && a && o.send(a), o;
}, (t) => {
throw o === this.turn && this.forget(e), t;
}), this.creation;
}
unregister() {
for (let e of this.store.keys("unregister.")) {
let t = () => this.store.remove(e), n = {
...this.store.get(e),
keepalive: !0
};
_a(() => this.network.request("DELETE /v1/sessions/{session}/push/{device}", n)).then(t, t);
}
}
};
function gl() {
throw Object.assign(Error("Holdfast: canceled"), { name: "AbortError" });
}
var _l = Symbol.for("pv"), eu = 0;
function q(t, n, r, i, a, o) {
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
constructor: _l,
__v: --eu,
__i: -1,
__u: 0
};
return (a || o) && (u.__source = a, u.__self = o), e.vnode && e.vnode(u), u;
}
var J = (e) => ({ size: t, mirror: n, class: r }) => q("svg", {
class: `icon ${t ?? ""} ${n ? "turn" : ""} ${r ?? ""}`,
viewBox: "0 0 16 16",
"aria-hidden": "true",
children: e()
}), tu = J(() => q("path", { d: "M4.5 6.3 8 9.8l3.5-3.5" })), nu = J(() => q("path", {
d: "M3.5 8h0M8 8h0M12.5 8h0",
"stroke-width": "2"
})), ru = J(() => q("path", { d: "M3.3 8.6l3 3 6.4-7.2" })), iu = J(() => q("path", { d: "M6.3 4.2A6.5 6.5 0 0 1 8 4c3.9 0 6.2 4 6.2 4a11 11 0 0 1-1.7 2.1M4 5.3A10.5 10.5 0 0 0 1.8 8S4.1 12 8 12c1 0 1.9-.3 2.7-.6M2.5 2.5l11 11" })), au = J(() => q("path", { d: "M1.3 8.6l3 3L10.5 4.4M7.6 10.9l.7.7L14.7 4.4" })), ou = J(() => q(x, { children: [q("circle", {
cx: "8",
cy: "8",
r: "5.8"
}), q("path", { d: "M8 4.8V8l2.2 1.4" })] })), su = J(() => q("path", { d: "M6.3 4.5 9.8 8l-3.5 3.5" })), cu = J(() => q("path", { d: "M13 7.5 8 12.6a3 3 0 0 1-4.3-4.3l5.3-5.2a2 2 0 0 1 2.9 2.9L6.7 11a1 1 0 0 1-1.4-1.4L9.8 5" })), lu = J(() => q(x, { children: [q("circle", {
cx: "8",
cy: "8",
r: "5.8"
}), q("path", { d: "M2.2 8h11.6M8 2.2c3.2 3.4 3.2 8.2 0 11.6M8 2.2c-3.2 3.4-3.2 8.2 0 11.6" })] })), uu = J(() => q("path", { d: "M8 2.5v7M5 6.8l3 3 3-3M3 13h10" })), du = J(() => q("path", { d: "M4 4l8 8M12 4l-8 8" })), fu = J(() => q("path", { d: "M4 2.8h8A2.2 2.2 0 0 1 14.2 5v4.3a2.2 2.2 0 0 1-2.2 2.2H8.2L4.8 14v-2.5H4a2.2 2.2 0 0 1-2.2-2.2V5A2.2 2.2 0 0 1 4 2.8z" })), pu = J(() => q("path", { d: "M8 13V3.5M4 7.5l4-4 4 4" })), mu = J(() => q(x, { children: [q("rect", {
x: "3",
y: "5.5",
width: "10",
height: "7.5",
rx: "2"
}), q("path", { d: "M8 5.5V2.8M6 9.2h0M10 9.2h0" })] })), hu = J(() => q("path", { d: "M4 2h5l3.5 3.5V14H4zM9 2v3.5h3.5" })), gu = J(() => q("path", { d: "M8 2l1.8 3.8 4.2.5-3.1 2.9.8 4.1L8 11.3l-3.7 2 .8-4.1L2 6.3l4.2-.5z" })), _u = J(() => q("path", { d: "M4 11V7.5a4 4 0 0 1 8 0V11l1 1.5H3zM7 14.5h2" }));
function Y({ primary: e, bare: t, small: n, icon: r, iconLabel: i, children: a, class: o, ...s }) {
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
return q("button", {
type: "button",
class: `button ${c}`,
...l,
...s,
children: [r && q(r, {}), a]
});
}
function ed({ label: e, hint: t, error: n, lines: r, choices: i, emptyLabel: a, id: o, class: s, ...c }) {
let l = st(), u = o ?? l, d = n ? `${u}-trouble` : void 0, f = {
id: u,
class: `field ${s ?? ""}`,
"aria-describedby": d,
"aria-invalid": n ? !0 : void 0
};
return q("div", {
class: "labelled",
children: [
q("label", {
class: "label",
for: u,
children: [
e,
" ",
t && q("span", {
class: "soft",
children: t
})
]
}),
i ? q("select", {
...f,
...c,
children: [a !== void 0 && q("option", {
value: "",
children: a
}), i.map((e) => q("option", {
value: e.value,
children: e.label
}, e.value))]
}) : r ? q("textarea", {
rows: r,
dir: "auto",
...f,
...c
}) : q("input", {
dir: "auto",
...f,
...c
}),
n && q("p", {
class: "trouble",
id: d,
children: n
})
]
});
}
function td({ name: e, highlighted: t, icon: n, class: r }) {
let i = [...(e ?? "").trim()][0]?.toLocaleUpperCase();
return q("span", {
class: `face ${t ? "ours" : ""} ${r ?? ""}`,
"aria-hidden": "true",
children: n ? q(n, {}) : i
});
}
var nd = 1e3, rd = 5e3, id = class {
constructor(e) {
this.sentAt = -1e3, this.isOn = !1, this.notify = e;
}
typed(e) {
if (!e) return this.stop();
clearTimeout(this.idleTimer), clearTimeout(this.sendTimer), this.idleTimer = setTimeout(() => this.stop(), rd), this.sendTimer = setTimeout(() => this.send(e), Math.max(0, this.sentAt + nd - performance.now()));
}
stop() {
clearTimeout(this.idleTimer), clearTimeout(this.sendTimer), this.isOn && (this.isOn = !1, this.sentAt = -1e3, this.notify(!1, ""));
}
send(e) {
this.isOn = !0, this.sentAt = performance.now(), this.notify(!0, e);
}
}, ad = typeof CSS < "u" && CSS.supports?.("field-sizing", "content");
function od(e) {
let { draft: t, onSend: n, onTyping: r, onKey: i, before: a, after: o, focus: s } = e, c = N(null), l = N(r);
l.current = r;
let u = ot(() => new id((e, t) => l.current?.(e, t)), []), d = t.value;
at(() => {
let { current: e } = c;
e && (e.value !== d && (e.value = d), ad || (e.style.height = "auto", e.style.height = `${e.scrollHeight}px`));
}, [d]), it(() => (s && !document.activeElement?.closest("[popover]") && c.current?.focus(), () => u.stop()), []);
let f = () => {
let e = c.current?.value.trimEnd() ?? "";
e.trim() && (t.value = "", u.stop(), n(e), c.current?.focus());
};
return q("form", {
id: e.formId,
class: `composer ${e.class ?? ""}`,
onSubmit: (e) => {
e.preventDefault(), f();
},
children: [
a,
q("textarea", {
ref: c,
id: e.id,
name: e.name ?? "text",
rows: 1,
disabled: e.disabled,
dir: "auto",
"aria-label": e.label ?? H("write.label"),
placeholder: e.hint ?? H("write.hint"),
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
o ?? q(Y, {
type: "submit",
primary: !0,
iconLabel: H("write.send"),
icon: pu,
class: "send"
})
]
});
}
var sd = new Map(), cd = new fo("sessionStorage", "holdfast.tab.");
function ld(e, t) {
let n = e.prefix + t, r = sd.get(n);
if (r) return r;
let i = I(cd.get(n) ?? e.get(t) ?? "");
return R(() => {
cd.set(n, i.value), i.value ? e.set(t, i.value) : e.remove(t);
}), sd.set(n, i), i;
}
function ud(e) {
for (let [t, n] of sd) e(t) && (n.value = "");
for (let t of cd.keys("").filter(e)) cd.remove(t);
}
function dd({ type: e, items: t }) {
return (e === "cards" ? t.flatMap(({ actions: e = [] }) => e.filter(({ url: e }) => !e)) : t).map(({ id: e = "", title: t = "" }) => ({
id: e,
title: t
}));
}
function fd(e, { picked: t = [], values: n = {} }) {
let r = dd(e).filter(({ id: e }) => t.includes(e)), i = e.items.filter(({ id: e }) => e && n[e]);
return [...r.length ? [r.map(({ title: e }) => e).join(", ")] : [], ...i.map(({ id: e = "", title: t = "" }) => `${t}: ${n[e]}`)].join("\n");
}
function pd(e, { items: t }) {
let n = new Set(t.map(({ title: e }) => e?.trim().toLowerCase()).filter(Boolean)), r = e.split("\n"), i = (e) => {
let t = e.trim().toLowerCase();
return !t || n.has(t) || n.has(t.replace(/^(\d+|[-*•])[.):]?\s*/, ""));
}, a = r.findLastIndex((e) => !i(e));
return a < 0 ? e : r.slice(0, a + 1).join("\n");
}
function md(e, t) {
let n = [];
for (let r of e) {
let e = t(r), i = n.at(-1);
i?.[0] === e ? i[1].push(r) : n.push([e, [r]]);
}
return n;
}
var hd = String.raw`(?:https?://|www\.)[\p{L}\p{M}\p{N}!#-;=?-_{-~]+`, gd = String.raw`\p{sc=Latin}\d`, _d = `[${gd}-]{1,63}`, ef = String.raw`[${gd}][${gd}._%+'-]{0,63}@(?:${_d}\.){1,8}\p{sc=Latin}{2,24}`, tf = RegExp(`(${hd})|${ef}`, "giu"), nf = String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}]`, rf = new RegExp(String.raw`[a-z\d]/?を|[a-z\d][.,:;!?)]?${nf}`, "iu"), af = 200, of = {
")": "(",
"]": "[",
"}": "{"
};
function sf(e) {
let t = rf.exec(e), n = t ? t.index + t[0].replace(/[^!-~]+$/, "").length : e.length, r = e.search(/[,;|](?:https?:\/\/|www\.)/i);
r >= 0 && (n = Math.min(n, r));
let i = [];
for (let t = 0; t < n; t += 1) {
let r = e.charAt(t);
"([{".includes(r) ? i.push({
bracket: r,
at: t
}) : of[r] && i.pop()?.bracket !== of[r] && (n = t);
}
for (n = Math.min(n, i[0]?.at ?? n); n > 0 && ".,:;!?'*".includes(e.charAt(n - 1));) --n;
return e.slice(0, n);
}
function cf(e) {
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
var lf = /(?:[\p{L}\p{M}\p{N}-]{1,63}\.){1,8}\p{L}[\p{L}\p{M}\p{N}-]{1,62}|\d{1,3}(?:\.\d{1,3}){3}/gu, uf = /^[^.]+\.(?:pdf|docx?|xlsx?|pptx?|csv|txt|html?|php|json|js|png|jpe?g|gif)$/, df = (e) => new URL(cf(e) ?? "about:blank").hostname.replace(/^www\./, "");
function ff(e, t) {
let { protocol: n, pathname: r } = new URL(t), i = n === "mailto:", a = e.normalize("NFKC").replace(/\p{Cf}/gu, "").toLowerCase(), o = r.toLowerCase();
if (i && a.match(new RegExp(ef, "gu"))?.some((e) => e !== o)) return !0;
let s = df(i ? `https://${o.split("@").at(-1)}` : t);
return !i && pf(a).some((e) => typeof e != "string" && df(e.href) !== s) ? !0 : ((i ? a.replaceAll(o, " ") : a).replace(/(\.\p{L}{2,24})\/\S*/gu, "$1").match(lf) ?? []).some((e) => !uf.test(e) && !`.${s}`.endsWith(`.${df(`https://${e}`)}`));
}
function pf(e) {
let t = [], n = 0;
tf.lastIndex = 0;
for (let r = 0; r < af; r += 1) {
let r = tf.exec(e);
if (!r) break;
let i = r[1] ? sf(r[1]) : r[0], a = /^www/i.test(r[1] ?? "") && (/\w/.test(e.charAt(r.index - 1)) || !/\..+\../.test(i)) ? null : cf(r[1] ? i : `mailto:${i.replaceAll("%", "%25")}`);
a && (t.push(e.slice(n, r.index), {
text: i,
href: a
}), n = r.index + i.length, tf.lastIndex = n);
}
return [...t, e.slice(n)].filter(Boolean);
}
var mf = I(null), hf = 8, gf;
async function _f() {
for (let e = 0; e < hf && !mf.peek(); e += 1) {
let t = new URL(`assets/markdown.js${e ? `?retry=${Date.now()}` : ""}`, os).href;
try {
mf.value = await import(t);
} catch {
await sa(oa(e));
}
}
gf = void 0;
}
function ep({ href: e, dir: t, children: n }) {
return q("a", {
href: e,
title: e,
dir: t,
target: "_blank",
rel: "noopener noreferrer nofollow",
children: n
});
}
function tp({ text: e }) {
return q(x, { children: ot(() => pf(e), [e]).map((e, t) => typeof e == "string" ? e : q(ep, {
href: e.href,
dir: "ltr",
children: e.text
}, t)) });
}
function np(e, t = !1) {
if (typeof e == "string") return t ? e : q(tp, { text: e });
let { tag: n, children: r, value: i } = e, a = n === "a" && !t ? cf(e.href ?? "") : null;
if (n === "hr") return q("hr", {});
if (a && ff(ip(e), a)) {
let t = q(ep, {
href: a,
dir: "ltr",
children: a.replace(/^mailto:/, "")
});
return [
ip(e),
" (",
t,
")"
];
}
let o = r.map((e) => np(e, t || a !== null));
return a ? q(ep, {
href: a,
children: o
}) : n === "a" ? t || !e.href || e.href === ip(e) ? o : [o, ` (${e.href})`] : y(n, n === "code" || n === "pre" ? { dir: "ltr" } : { value: i }, o);
}
function rp({ text: e, markdown: t }) {
let n = t ? mf.value?.parse : void 0;
return q("div", {
class: "text",
dir: "auto",
children: ot(() => n?.(e)?.map((e) => np(e)) ?? q(tp, { text: e }), [e, n])
});
}
var ip = (e) => typeof e == "string" ? e : e.children.map(ip).join("") + ([
"p",
"li",
"pre"
].includes(e.tag) ? " " : ""), ap = (e) => mf.value?.parse(e)?.map(ip).join("").trim() ?? e;
function op({ content: e, given: t, pick: n }) {
let { type: r, items: i, multiple: a, button: o } = e, s = md(i, ({ section: e = "" }) => e), c = (e) => s.map(([t, n]) => q("div", {
class: `picks ${r}`,
...t ? {
role: "group",
"aria-label": t
} : {},
children: [t && q("b", {
class: "section",
children: t
}), n.map(e)]
}, t));
return n ? a ? q("form", {
class: "rich",
onSubmit: (e) => {
e.preventDefault();
let t = new FormData(e.currentTarget).getAll("picked").map(String);
t.length && lp(() => n({ picked: t }))(e);
},
children: [c((e) => q("label", {
class: "reply",
children: [q("input", {
type: "checkbox",
name: "picked",
value: e.id
}), q(sp, { item: e })]
}, e.id)), q(Y, {
type: "submit",
primary: !0,
children: o || H("write.send")
})]
}) : q("div", {
class: "rich",
children: c((e) => q("button", {
type: "button",
class: "reply",
onClick: lp(() => n({ picked: [e.id ?? ""] })),
children: [q(sp, { item: e }), q(su, { mirror: !0 })]
}, e.id))
}) : q(x, { children: c((e) => q(cp, {
item: e,
isPicked: !!t?.picked?.includes(e.id ?? "")
}, e.id)) });
}
var sp = ({ item: { title: e, text: t } }) => q("span", {
class: "grow",
dir: "auto",
children: [q("b", { children: e }), t && q("span", {
class: "soft",
children: t
})]
});
function cp({ item: e, isPicked: t }) {
return q("span", {
class: `reply ${t ? "picked" : ""}`,
dir: "auto",
title: e.text,
children: [t && q(ru, { size: "small" }), e.title]
});
}
var lp = (e) => ({ currentTarget: t }) => {
let n = t instanceof Element ? t.closest(".roll") : null;
e(), n?.focus({ preventScroll: !0 });
};
function up({ content: e, pictures: t }) {
return q("div", {
class: "rich",
children: e.items.map(({ title: n, text: r, image: i, url: a, file: o }, s) => q("div", {
class: "slide",
children: [
t && q(mp, { url: i ?? (e.type === "media" ? a : void 0) }),
a ? q(pp, {
url: a,
title: n || fp(a)
}) : q(dp, {
title: n,
file: o
}),
r && q("span", {
class: "soft",
dir: "auto",
children: q(tp, { text: r })
})
]
}, s))
});
}
var dp = ({ title: e, file: t }) => q("span", {
class: "row",
"data-file": t,
children: [q(hu, {}), q("b", {
dir: "auto",
children: e
})]
}), fp = (e) => {
let t = cf(e);
return t ? new URL(t).host : e;
};
function pp({ url: e, title: t }) {
return /^https:\/\//i.test(e) ? q("a", {
class: "reply",
href: e,
target: "_blank",
rel: "noopener noreferrer nofollow",
title: e,
children: [
q(lu, { size: "small" }),
q("span", {
class: "grow",
dir: "auto",
children: t
}),
q(su, { mirror: !0 })
]
}) : q("span", {
dir: "auto",
children: t
});
}
function mp({ url: e }) {
return !e || !/^https:\/\//i.test(e) ? null : q("img", {
src: e,
alt: "",
loading: "lazy",
referrerpolicy: "no-referrer",
onError: ({ currentTarget: e }) => {
e.hidden = !0;
}
});
}
var hp = {
email: "email",
phone: "tel",
date: "date"
}, gp = {
email: "email",
phone: "tel"
}, _p = ({ at: e = "", minutes: t }) => t ? `${U(e)} – ${U(Date.parse(e) + t * 6e4)}` : U(e), em = {
quick_replies: op,
list: op,
time: function({ content: e, given: t, pick: n }) {
return q("div", {
class: "rich",
children: md(e.items, ({ at: e = "" }) => ra(e)).map(([e, r]) => q("div", {
class: "picks times",
role: "group",
"aria-label": e,
children: [q("b", {
class: "section",
children: e
}), r.map((e) => n ? q("button", {
type: "button",
class: "reply",
title: ta(e.at ?? ""),
onClick: lp(() => n({ picked: [e.id ?? ""] })),
children: _p(e)
}, e.id) : q(cp, {
item: { title: _p(e) },
isPicked: !!t?.picked?.includes(e.id ?? "")
}, e.id))]
}, e))
});
},
cards: 
// src/conversation/content/Cards.tsx
function({ content: e, given: t, pick: n, pictures: r }) {
return q("ul", {
class: "deck",
children: e.items.map(({ title: e, text: i, image: a, actions: o = [] }, s) => q("li", {
class: "slide",
children: [
r && q(mp, { url: a }),
q("b", {
dir: "auto",
children: e
}),
i && q("span", {
class: "soft",
dir: "auto",
children: q(tp, { text: i })
}),
o.map(({ id: e = "", title: r = "", url: i }) => i ? q(pp, {
url: i,
title: r
}, r) : n ? q("button", {
type: "button",
class: "reply",
onClick: lp(() => n({ picked: [e] })),
children: r
}, e) : q(cp, {
item: { title: r },
isPicked: !!t?.picked?.includes(e)
}, e))
]
}, s))
});
},
form: function({ content: e, given: t, pick: n }) {
let { items: r, button: i } = e;
return n ? q("form", {
class: "rich slide",
onSubmit: (e) => {
e.preventDefault();
let t = [...new FormData(e.currentTarget)].map(([e, t]) => [e, String(t).trim()]), r = Object.fromEntries(t.filter(([, e]) => e));
Object.keys(r).length && lp(() => n({ values: r }))(e);
},
children: [r.map(({ id: e = "", title: t, text: n, input: r = "text", required: i = !1, choices: a }) => q(ed, {
name: e,
label: t,
hint: n ?? (i ? void 0 : H("form.optional")),
required: i,
type: hp[r] ?? "text",
inputMode: r === "number" ? "decimal" : void 0,
autocomplete: gp[r] ?? "on",
choices: r === "choice" ? a?.map((e) => ({
value: e,
label: e
})) : void 0,
emptyLabel: H("form.choose")
}, e)), q(Y, {
type: "submit",
primary: !0,
children: i || H("write.send")
})]
}) : q("dl", {
class: "filled",
children: r.map(({ id: e = "", title: n }) => q("div", { children: [q("dt", {
dir: "auto",
children: n
}), q("dd", {
dir: "auto",
children: t?.values?.[e] ?? "…"
})] }, e))
});
},
link: up,
media: up
};
function tm({ content: e, given: t, pick: n, pictures: r = !1 }) {
let i = em[e.type];
return i ? q(i, {
content: e,
given: t,
pick: n,
pictures: r
}) : null;
}
function nm({ event: e, model: t, customer: n }) {
let { content: r, seq: i } = e;
if (!r) return null;
let a = t.outbox.value.find(({ frame: e, state: t }) => e.answer?.to === i && t !== "refused"), o = t.answers.value.get(i) ?? a?.frame.answer;
if (!n) return q(tm, {
content: r,
given: o
});
let s = n === "over" || !!o || r.type === "quick_replies" && t.events.value.some((e) => e.seq > i && e.type === "message" && t.isMine(e.by));
return s && ![
"cards",
"link",
"media"
].includes(r.type) ? null : q(tm, {
content: r,
given: o,
pick: s ? void 0 : (e) => n(fd(r, e), {
to: i,
...e
}),
pictures: !0
});
}
function rm(e) {
return e.type === "message" ? om(e) : e.type === "notice" && e.kind === "file" ? e.name : null;
}
var im = {
url: !0,
custom: !0,
file: !0,
nick: !1,
read: !1
}, am = ({ kind: e }) => im[e] ?? !0;
function om({ text: e, new_text: t }) {
return t ? [...e].slice(t.start, t.end).join("") : e;
}
function sm({ model: e, audience: t = "all", low: n = !1 }) {
let { files: r } = e, i = N(null), a = !!r?.limits.value?.allowed, o = N(t);
return o.current = t, it(() => void r?.loadLimits(), [r]), it(() => {
let e = i.current?.closest("section");
if (r && e && a) return lm(e, (e) => r.add(e, o.current));
}, [r, a]), !r || !a ? null : q(x, { children: [q("input", {
ref: i,
type: "file",
hidden: !0,
multiple: !0,
accept: r.limits.value?.types.join(","),
onChange: ({ currentTarget: e }) => {
r.add(e.files ?? [], t), e.value = "";
}
}), q(Y, {
bare: !0,
small: n,
class: "attach",
iconLabel: H("file.send"),
icon: cu,
onClick: () => i.current?.click()
})] });
}
var cm = (e) => [...e?.files ?? []];
function lm(e, t) {
let n = new AbortController(), r = (t, r) => e.addEventListener(t, r, { signal: n.signal }), i = (t) => e.classList.toggle("drops", t);
return r("paste", (e) => {
let n = cm(e.clipboardData);
n.length && !e.clipboardData?.types.includes("text/plain") && (e.preventDefault(), t(n));
}), r("dragover", (e) => {
e.dataTransfer?.types.includes("Files") && (e.preventDefault(), i(!0));
}), r("dragleave", (t) => {
e.contains(t.relatedTarget) || i(!1);
}), r("drop", (e) => {
i(!1);
let n = cm(e.dataTransfer);
n.length && (e.preventDefault(), t(n));
}), () => {
i(!1), n.abort();
};
}
var um = [
410,
413,
415,
422
];
function dm({ model: e }) {
let { files: t } = e;
return t?.uploads.value.length ? q("div", {
class: "pending files",
role: "group",
"aria-label": H("file.pending"),
children: t.uploads.value.map((t) => q(fm, {
upload: t,
model: e
}, t.id))
}) : null;
}
function fm({ upload: { id: e, file: t, sent: n, audience: r, error: i }, model: a }) {
let o = ei(t.name), s = () => a.files?.cancel(e);
return q("div", {
class: `message mine last ${i ? "refused" : "sending"} ${r === "all" ? "" : "hushed"}`,
children: [q("div", {
class: "what file",
children: [
q(hu, { size: "large" }),
q("span", {
class: "cut grow",
dir: "auto",
children: t.name
}),
!i && q(Y, {
bare: !0,
small: !0,
class: "drop",
iconLabel: H("file.cancel", { file: o }),
icon: du,
onClick: s
}),
!i && q("progress", {
max: t.size || 1,
value: n,
"aria-label": H("file.progress", { file: o })
})
]
}), i ? q("div", {
class: "why",
role: "alert",
children: [
q("p", { children: hi(i) }),
!um.includes(i.status ?? 0) && q(Y, {
onClick: () => a.files?.retry(e),
children: H("file.again")
}),
q(Y, {
bare: !0,
onClick: s,
children: H("talk.throwAway")
})
]
}) : q("span", {
class: "at",
children: t.size > 0 && H("file.sent", {
sent: pi(n),
all: pi(t.size)
})
})]
});
}
var pm = 4, mm = 24e4, hm = cs, gm = class {
constructor(e, t, n = "") {
this.uploads = I([]), this.limits = I(null), this.links = new Map(), this.current = null, this.isBusy = !1, this.through = n, this.session = e, this.token = t;
}
async loadLimits() {
if (this.limits.value) return;
let e = {
token: this.token(),
path: { session: this.session }
};
this.limits.value = await hm("GET /v1/sessions/{session}/files", e).catch(() => null);
}
add(e, t = "all") {
let n = this.limits.value?.largest ?? 1e400, r = [...e].map((e) => ({
id: W(),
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
id: W(),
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
id: W(),
sent: 0
})), this.run();
}
link(e, t = !1) {
let n = this.links.get(e);
if (n && !t && Date.now() < n.until) return n.link;
let r = hm("GET /v1/sessions/{session}/files/{seq}", {
token: this.token(),
path: {
session: this.session,
seq: e
},
query: { through: this.through }
}).then((e) => ({
...e,
url: new URL(e.url.slice(1), os).href
}));
return r.catch(() => this.links.delete(e)), this.links.set(e, {
link: r,
until: Date.now() + mm
}), r;
}
remove(e) {
return hm("DELETE /v1/sessions/{session}/files/{seq}", {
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
let n = await this.post(t), r = n?.code === "no_file_store" || e >= pm && !!n?.status;
n && pa(n.status ?? 0) && !r ? (this.update(t.id, (e) => ({
...e,
sent: 0
})), await sa(Math.max(n.retry_ms ?? 0, oa(e))), e += 1) : (e = 0, n ? this.update(t.id, (e) => ({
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
a.open("POST", new URL(`v1/sessions/${this.session}/${s}&id=${e}`, os)), a.setRequestHeader("Authorization", `Bearer ${this.token()}`), a.setRequestHeader("Content-Type", "application/octet-stream"), a.upload.onprogress = ({ loaded: t }) => this.update(e, (e) => ({
...e,
sent: t
})), a.onloadend = () => {
this.current = null;
let { status: e, responseText: t } = a;
i(e >= 200 && e < 300 ? null : {
..._m(t),
status: e
});
}, this.current = {
id: e,
request: a
}, a.send(t);
});
}
};
function _m(e) {
try {
return JSON.parse(e);
} catch {
return {};
}
}
function eh({ model: e, onEdit: t, explain: n = hi, describeWrite: r = () => "", actions: i, id: a }) {
let o = e.outbox.value.filter(({ frame: e, state: t }) => e.op === "send" || e.op === "note" || t === "refused" && e.kind !== "read");
return q("div", {
class: "pending",
id: a,
role: "group",
"aria-label": H("talk.pending"),
children: o.map((a) => {
let o = a.frame.text ?? r(a), s = a.state === "refused";
return q("div", {
class: `message mine last ${a.state}`,
"data-id": a.frame.id,
children: [
q("div", {
class: "what",
...s ? { tabIndex: 0 } : {},
children: q("p", {
class: "text",
dir: "auto",
children: q(tp, { text: a.frame.content ? pd(o, a.frame.content) : o })
})
}),
s ? q(th, {
entry: a,
reason: n(a.refusal ?? {}, a),
model: e,
onEdit: t
}) : q("span", {
class: "at state",
children: [q(ou, { size: "small" }), H("talk.sending")]
}),
i?.(a)
]
}, a.frame.id);
})
});
}
function th({ entry: e, reason: t, model: n, onEdit: r }) {
return q("div", {
class: "why",
role: "alert",
children: [
q("p", { children: t }),
e.frame.text !== void 0 && q(Y, {
class: "take-back",
onClick: () => r(n.withdraw(e), e),
children: H("talk.takeBack")
}),
q(Y, {
bare: !0,
class: "throw-away",
onClick: () => n.withdraw(e),
children: H("talk.throwAway")
})
]
});
}
var nh = {
empty: "talk.endedEmpty",
longest_wait: "talk.endedWait",
idle: "talk.endedIdle"
};
function rh(e) {
return ei(e?.nick || H("talk.someone"));
}
var ih = (e, t) => {
let n = (e, n) => {
let r = t.party(n);
return t.isMine(n) || !r || r.role === "flow" ? null : H(e, { name: rh(r) });
};
switch (e.type) {
case "joined": return n("talk.joined", e.party.party);
case "left": return e.reason === "closed" ? null : n("talk.left", e.party);
case "away": return n("talk.away", e.party);
case "back": return n("talk.back", e.party);
case "message_deleted": return H("talk.retracted");
case "closed": return H(nh[e.why] ?? "talk.ended");
case "notice": return e.kind === "nick" ? H("talk.renamed", { name: ei(e.nick) }) : e.kind === "file" ? H("talk.file", {
name: rh(t.party(e.by)),
file: ei(e.name)
}) : (e.kind, null);
default: return e.type, null;
}
};
function ah({ model: e }) {
return q("div", {
class: "writing",
children: [...e.typists.value].map(([t, n]) => {
let r = e.parties.value.get(t);
return q("div", {
class: "message theirs last",
children: [q(td, {
name: r?.nick ?? "",
highlighted: r?.role !== "customer"
}), q("div", {
class: "what",
children: [q("span", {
class: "unseen",
children: H("talk.typing", { name: rh(r) })
}), n ? q("span", {
class: "preview",
dir: "auto",
children: n
}) : q("span", {
class: "dots",
"aria-hidden": "true",
children: [
q("i", {}),
q("i", {}),
q("i", {})
]
})]
})]
}, t);
})
});
}
function oh({ label: e, by: t, model: n }) {
return e ? q("p", {
class: "author",
children: e
}) : q("span", {
class: "unseen",
children: [n.isMine(t) ? H("talk.you") : rh(n.parties.value.get(t ?? 0)), ": "]
});
}
var sh = /((?:^[^\t\n]*\t.*(?:\n|$)){2,})/m;
function ch({ text: e }) {
let t = (e) => q("tr", { children: e.match(/[^\t]*\t|[^\t]+/g)?.map((e, t) => q("td", { children: q(tp, { text: e }) }, t)) });
return q("div", {
class: "text",
dir: "auto",
children: e.split(sh).map((e, n) => n % 2 == 1 && /\S\t/.test(e) ? q("table", { children: q("tbody", { children: e.match(/[^\n]*\n|[^\n]+/g)?.map(t) }) }, n) : q(tp, { text: e }, n))
});
}
function lh({ event: e, model: t, original: n, shown: r = e.text }) {
let i = n && t.originals.value.get(e.seq), a = t.party(e.by)?.role, o = e.by === void 0 || a !== void 0 && a !== "customer", s = e.type === "message" && e.email, c = i ? i.text : r || (s ? "…" : "");
return q(x, { children: [s && !o ? q(ch, { text: c }) : q(rp, {
text: c,
markdown: o
}), i && q("p", {
class: "original",
children: n(i.until)
})] });
}
var uh = ({ at: e }) => q("time", {
dateTime: e,
title: ta(e),
children: U(e)
});
function dh({ row: e, model: t, customer: n, whisper: r, author: i, original: a }) {
let { event: o, mine: s, last: c } = e;
if (r !== null) return q(ph, {
event: o,
to: r,
model: t,
original: a
});
let l = t.parties.value.get(o.by ?? 0), u = o.type === "message" ? o.content : void 0, d = o.type === "message" && q(nm, {
event: o,
model: t,
customer: n
}), f = !l || l.role === "bot" || l.role === "flow";
return q("div", {
class: `message ${s ? "mine" : `theirs ${!l || l.role === "flow" ? "system" : l.role}`} ${c ? "last" : ""}`,
"data-seq": o.seq,
"data-id": o.id,
children: [
!s && (c ? q(td, {
name: l?.nick ?? "",
highlighted: !f,
...f ? { icon: mu } : {}
}) : q("span", { class: "face none" })),
q("div", {
class: "what",
children: [
q(oh, {
label: i,
by: o.by,
model: t
}),
q(lh, {
event: o,
model: t,
original: a,
shown: u ? pd(o.text, u) : om(o)
}),
!n && d
]
}),
n && d,
q("span", {
class: "at",
children: [s && q(fh, {
seq: o.seq,
model: t
}), q(uh, { at: o.at })]
})
]
});
}
function fh({ seq: e, model: t }) {
let n = t.read.value >= e;
return q(x, { children: [q(n ? au : ru, { size: "small" }), q("span", {
class: "mark",
children: H(n ? "talk.read" : "talk.sent")
})] });
}
function ph({ event: e, to: t, ...n }) {
return q("div", {
class: `message whisper ${e.type}`,
"data-seq": e.seq,
"data-id": e.id,
children: [
q(iu, {}),
q("div", {
class: "what",
children: [q("b", { children: t }), q(lh, {
event: e,
...n
})]
}),
q("span", {
class: "at",
children: q(uh, { at: e.at })
})
]
});
}
function mh({ event: e, model: t }) {
let { url: n } = e;
return q("p", {
class: "event",
"data-seq": e.seq,
children: [
H("talk.shared", { name: t.isMine(e.by) ? H("talk.you") : rh(t.parties.value.get(e.by ?? 0)) }),
" ",
/^https?:\/\//i.test(n) ? q("a", {
href: n,
target: "_blank",
rel: "noopener noreferrer nofollow",
dir: "auto",
children: n
}) : q("span", {
dir: "auto",
children: n
})
]
});
}
var hh = [
"image/png",
"image/jpeg",
"image/gif",
"image/webp"
];
function gh({ event: e, model: t, isGone: n, whisper: r, author: i, isStaff: a, children: o }) {
let { name: s, bytes: c, mime: l, seq: u, by: d, at: f } = e, p = t.isMine(d), m = z(!1), h = () => t.files?.link(u, !0).then(({ url: e }) => {
m.value = !1, location.assign(`${e}?download=1`);
}, () => m.value = !0), g = hh.includes(l) && !!t.files && !m.value;
return q("div", {
class: `message shared last ${r ? "whisper" : p ? "mine" : `theirs ${t.party(d)?.role ?? ""}`}`,
"data-seq": u,
"data-id": e.id,
children: [
r && q(iu, {}),
!r && !p && q(td, {
name: t.party(d)?.nick ?? "",
highlighted: !0
}),
q("div", {
class: `what ${g && !n ? "picture" : "file"}`,
children: [
r ? q("b", { children: r }) : q(oh, {
label: i,
by: d,
model: t
}),
n ? q("p", {
class: "soft",
children: H("file.gone", { file: ei(s) })
}) : g ? q(_h, {
seq: u,
name: s,
model: t,
onError: () => m.value = !0
}) : q("button", {
type: "button",
class: "open",
onClick: h,
disabled: !t.files,
children: [
q(hu, { size: "large" }),
q("span", {
class: "cut",
dir: "auto",
children: s
}),
q("span", {
class: "soft",
children: pi(c)
}),
t.files && q(uu, {}),
t.files && q("span", {
class: "unseen",
children: H("file.save")
})
]
}),
o,
m.value && !n && q("p", {
class: "trouble",
children: H("file.trouble")
})
]
}),
q("span", {
class: "at",
children: [
p && !r && !n && q(fh, {
seq: u,
model: t
}),
q("time", {
dateTime: f,
title: ta(f),
children: U(f)
}),
!n && t.files?.through === "" && (p || a) && q(eg, {
seq: u,
name: s,
model: t
})
]
})
]
});
}
function _h({ seq: e, name: t, model: n, onError: r }) {
let i = z(""), a = z(0), o = (t) => n.files?.link(e, t).then((e) => i.value = e.url, r);
it(() => void o(!1), [e]);
let s = (t) => {
if (t.button > 1) return;
t.preventDefault();
let i = window.open("about:blank");
i && (i.opener = null), n.files?.link(e, !0).then((e) => i ? i.location.replace(e.url) : location.assign(`${e.url}?download=1`), () => {
i?.close(), r();
});
}, c = () => n.files?.link(e).then((e) => i.value = e.url, () => {});
return q("a", {
href: i.value || void 0,
target: "_blank",
rel: "noopener noreferrer",
onClick: s,
onAuxClick: s,
onPointerEnter: c,
onFocus: c,
"aria-label": H("file.open", { file: ei(t) }),
children: q("img", {
src: i.value || void 0,
alt: t,
onLoad: () => a.value = 0,
onError: () => {
i.value && (a.value += 1, a.value > 1 ? r() : o(!0));
}
})
});
}
function eg({ seq: e, name: t, model: n }) {
let r = z(!1), i = () => r.value = !1;
return q(x, { children: [q(Y, {
bare: !0,
small: !0,
iconLabel: H("file.options", { file: ei(t) }),
icon: nu,
"aria-expanded": r.value,
onClick: () => r.value = !r.value
}), r.value && q(Y, {
small: !0,
class: "delete",
onClick: () => n.files?.remove(e).catch(i),
children: H("file.sure")
})] });
}
var tg = I(Date.now());
setInterval(() => {
new Date().getDate() !== new Date(tg.value).getDate() && (tg.value = Date.now());
}, 3e4);
function ng({ at: e }) {
return q("p", {
class: "day",
children: ra(e, tg.value)
});
}
var rg = (e) => `e${e.seq}`;
function ig(e, { model: t, describe: n, unread: r }) {
let i = [], a = new Set(e.flatMap((e) => e.type === "file_gone" ? [e.of] : [])), o;
for (let s of e) {
let e = ag(s, t, n, a);
e && (o && na(o.at, s.at) === 0 || i.push({
kind: "day",
key: `d${s.seq}`,
at: s.at
}), r !== void 0 && s.seq >= r && (o?.seq ?? 0) < r && i.push({
kind: "new",
key: "new"
}), og(i.at(-1), e), i.push(e), o = s);
}
return i;
}
function ag(e, t, n, r) {
if (e.type === "message" || e.type === "note") return {
kind: "message",
key: rg(e),
event: e,
mine: t.isMine(e.by),
last: !0
};
if (e.type === "notice" && e.kind === "url") return {
kind: "link",
key: rg(e),
event: e
};
if (e.type === "notice" && e.kind === "file" && e.here) return {
kind: "file",
key: rg(e),
event: e,
isGone: r.has(e.seq)
};
let i = n(e);
return i === null ? null : {
kind: "line",
key: rg(e),
event: e,
text: i
};
}
function og(e, t) {
if (e?.kind !== "message" || t.kind !== "message") return;
let n = e.event.by === t.event.by && e.event.audience === t.event.audience, r = Date.parse(t.event.at) - Date.parse(e.event.at) < 6e4;
n && r && (e.last = !1);
}
var sg = 120, cg = 80;
function lg({ model: e, events: t = e.events, Row: n = ug, fold: r = (e) => e, describe: i = ih, whisper: a, author: o, original: s, customer: c, unread: l, pinned: u = 0, id: d, children: f }) {
let p = N(null), m = N(!0), h = N(0), g = N(0), _ = z(sg), v = !!c, y = ot(() => L(() => (e.parties.value, r(ig(v ? ua(t.value) : t.value, {
model: e,
describe: (t) => i(t, e),
unread: l
})))), [
e,
t,
i,
l,
v
]), b = ot(() => L(() => e.outbox.value.findLast(({ frame: e }) => e.op === "send")?.n), [e]).value, x = y.value.slice(-_.value - u), S = x.length < y.value.length, C = () => {
let { current: e } = p;
e && m.current && !u && (e.scrollTop = e.scrollHeight);
}, w = () => {
let { current: e } = p;
e && S && (g.current = e.scrollHeight - e.scrollTop, _.value += sg);
};
return at(() => {
p.current && g.current && (p.current.scrollTop = p.current.scrollHeight - g.current), g.current = 0;
}, [_.value]), at(() => {
b && (m.current = !0);
}, [b]), at(C), at(() => void (mf.peek() ? Promise.resolve() : gf ??= _f()), []), it(() => {
let { current: e } = p;
if (!e) return;
let t = new ResizeObserver(C);
t.observe(e);
for (let n of e.children) t.observe(n);
return () => t.disconnect();
}, [u]), q("section", {
class: "roll",
ref: p,
onScroll: () => {
let { current: e } = p;
if (!e) return;
let t = e.scrollTop < h.current;
h.current = e.scrollTop;
let n = e.scrollHeight - e.scrollTop - e.clientHeight < cg;
m.current = n || m.current && !t, e.scrollTop < cg ? w() : m.current && _.value > sg && (_.value = sg);
},
tabIndex: 0,
role: "group",
"aria-label": H("talk.messages"),
children: q("div", {
class: o ? "flow authored" : "flow",
children: [
S && q("button", {
type: "button",
class: "button bare earlier",
onClick: w,
children: H("talk.earlier")
}),
q("div", {
class: "log",
id: d,
role: "log",
"aria-label": H("talk.messages"),
"aria-relevant": "additions",
children: x.map((t) => q(n, {
row: t,
model: e,
whisper: a,
author: o,
original: s,
customer: c
}, t.key))
}),
f
]
})
});
}
function ug({ row: e, model: t, whisper: n, author: r, original: i, customer: a }) {
switch (e.kind) {
case "day": return q(ng, { at: e.at });
case "new": return q("p", {
class: "fresh",
children: H("talk.new")
});
case "line": return q("p", {
class: `event ${e.event.type}`,
"data-seq": e.event.seq,
children: e.text
});
case "link": return q(mh, {
event: e.event,
model: t
});
case "file": return q(gh, {
event: e.event,
isGone: e.isGone,
model: t,
isStaff: !!n,
author: r?.(e.event, t),
whisper: n?.(e, t) ?? null
});
case "message": return q(dh, {
row: e,
model: t,
customer: a,
whisper: n?.(e, t) ?? null,
author: r?.(e.event, t),
original: i
});
}
}
var dg = {
"form.hello": "How can we help?",
"form.question": "Your question",
"form.name": "Your name",
"form.missing": "This field is required",
"form.email": "Enter a valid email address",
"form.start": "Start chat",
"form.address": "Your email address",
"form.leave": "Leave us a message",
"form.send": "Send message",
"form.closed": "We are currently closed",
"form.opens": "We open again on {day} at {time}",
"form.opensToday": "We open again today at {time}",
"line.connecting": "Connecting…",
"line.connected": "Connected",
"line.reconnecting": "Connection lost. Your messages will be sent when it is restored.",
"line.ended": "Ended",
"line.here": "online",
"wait.place": "You are number {count} in the queue",
"wait.estimate": "Estimated wait: about {count} min",
"wait.moment": "One moment, please",
"wait.more": "You keep your position if you close this page. You can add details while you wait.",
"wait.limit": "If you close this page, return within {time} to keep your position.",
"wait.details": "You can add details while you wait.",
"reply.soon": "We will reply as soon as we can",
"reply.today": "We will reply today from {time}",
"reply.tomorrow": "We will reply tomorrow from {time}",
"reply.day": "We will reply on {day} from {time}",
"reply.here": "You can close this page. Our reply will be here when you return.",
"reply.email": "You can close this page. If you are away, we will email our reply to {email}.",
"reply.ask": "Get our reply by email",
"reply.save": "Save",
"reply.within": "We aim to reply within {time}",
"reply.change": "Change email address",
"survey.rating": "Your rating",
"survey.comment": "Your comment",
"survey.skip": "Skip",
"survey.stars": "{count} of {all} stars",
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
"notify.button": "Notify me",
"notify.ask": "Get a notification when we reply while you are away.",
"notify.done": "Notifications are on.",
"notify.failed": "Notifications could not be turned on. Check your browser settings.",
"emails.button": "Unsubscribe",
"emails.ask": "Stop emails about new messages in this chat?",
"emails.done": "You will get no more emails about this chat.",
"emails.failed": "This link is no longer valid."
}, X = ti({
...pr,
...dg
}, ui), fg = 512, pg = I(!dc), mg = I(null), Z = I({}), hg = I({}), gg = I("");
function Q(e, t = {}) {
let n = {
holdfast: e,
service: K.service,
...t
};
lc && window.parent.postMessage(n, "*"), uc?.postMessage(JSON.stringify(n));
}
function _g(e) {
window.addEventListener("message", ({ source: t, data: n }) => dc && t === window.parent && n && e(n));
}
_g((e) => {
e.holdfast === "shown" && (pg.value = e.on), e.holdfast === "device" && uc && (mg.value = {
kind: e.kind,
token: e.token
}), e.holdfast === "page" && (gg.value = String(e.page).slice(0, fg));
});
var e_ = (e) => Object.fromEntries(Object.entries(e ?? {}).flatMap(([e, t]) => t == null ? [] : [[e, String(t)]])), t_ = (e) => Object.fromEntries(Object.entries(e).filter((e) => !!e[1])), n_ = (e) => Object.fromEntries(Object.entries(e).map(([e, t]) => [e.startsWith("customer.") ? e : `customer.${e}`, t])), r_ = () => B.value.startsWith("en") && cc[0] || B.value;
function i_(e, t) {
let { name: n, email: r, phone: i } = Z.value, a = {
...t_({
name: n,
email: r,
phone: i
}),
...e.contact
}, o = {
"customer.language": r_(),
...t_({ "customer.page": gg.value }),
...n_(hg.value),
...e.data
};
return {
...t_({
nick: e.nick || n,
text: e.text
}),
...Object.keys(a).length && !t ? { contact: a } : {},
...Object.keys(o).length && !t ? { data: o } : {},
...t && K.invited ? {
invitation: K.invited.invitation,
invited: K.invited.session
} : {}
};
}
var a_ = `push.${K.service}`, o_ = I(null);
async function s_(e) {
e?.vapid_key && "PushManager" in window && (o_.value = await V(() => import("./notify-subscription.js"), [], import.meta.url));
}
var c_ = class {
constructor(e, t) {
this.choice = I(null), this.hasFailed = I(!1), this.key = "", this.conversation = null, this.store = e, this.choice.value = e.get(a_), R(() => {
this.key = t.value?.vapid_key ?? "", t.value && this.choice.peek()?.key !== this.key && this.choose(null);
});
}
follow(e) {
this.conversation = e;
let t = this.choice.peek();
t && this.send(t, !0);
}
reset() {
this.conversation = null, this.choice.value = this.store.get(a_), this.hasFailed.value = !1;
}
async toggle() {
let [e, t, { key: n }] = [
this.choice.value,
o_.value,
this
];
if (this.hasFailed.value = !1, e) return this.choose(null), this.send(e, !1);
try {
let e = await (lc ? t?.subscribeInWindow() : t?.subscribe(n));
e && this.choose({
device: W(),
key: n,
subscription: e
}), this.conversation && this.follow(this.conversation);
} catch {
this.hasFailed.value = !0;
}
}
choose(e) {
this.choice.value = e, e ? this.store.set(a_, e) : this.store.remove(a_);
}
send({ device: e, subscription: t }, n) {
this.conversation?.registerDevice(n ? {
kind: "web",
...t
} : null, e).catch(({ status: e }) => {
e === 422 && (this.choose(null), this.hasFailed.value = !0);
});
}
};
function l_(e) {
let t = new Map();
for (let n of e.events.value) n.type === "joined" && ["agent", "supervisor"].includes(n.party.role) && t.set(n.party.party, !1), (n.type === "away" || n.type === "back") && t.has(n.party) && t.set(n.party, n.type === "away"), n.type === "left" && n.reason !== "closed" && t.delete(n.party);
let n = [...t].at(-1);
return n ? {
nick: e.party(n[0])?.nick ?? "",
isAway: n[1]
} : null;
}
var $ = new fo("localStorage", "holdfast."), u_ = (e) => pl({
urls: [os.href],
service: K.service,
storage: $.area,
...e
}), d_ = u_(), f_ = (e = K.service) => $.get(`visit.${e}`), p_ = (e) => /^field\.[^/]+$/.test(e) ? K.service : /^(?:visit|link|owner|question|draft|field|page|push)\.([^/]+)/.exec(e)?.[1];
function m_(e) {
let t = $.keys("").filter((t) => p_(t) && e(p_(t) ?? ""));
for (let e of t.filter((e) => e.startsWith("visit."))) {
let t = p_(e), n = f_(t), r = $.get(`push.${e.startsWith("visit.invited.") ? K.service : t}`);
n?.session && $.set(e, {
device: r?.device,
...n
}), u_({ name: t }).reset();
}
for (let e of t) $.remove(e);
let n = $.keys("visit.").map((e) => $.get(e)?.session);
for (let e of $.keys("session.")) n.includes(e.split(".")[1]) || $.remove(e);
}
var h_ = 5e3, g_ = 100, __ = class {
constructor(e) {
this.key = `page.${K.service}`, this.store = e;
}
created(e, t) {
this.store.set(this.key, {
session: e,
page: t,
count: 1,
at: Date.now()
});
}
report({ session: e, access: t }, n) {
this.stop();
let r = this.store.get(this.key), i = r?.session === e ? r : {
session: e,
page: "",
count: 0,
at: 0
};
if (i.page === n || i.count >= g_) return;
let a = Math.min(i.at + h_ - Date.now(), h_);
this.timer = setTimeout(() => {
let e = {
...i,
count: i.count + 1,
at: Date.now()
};
this.store.set(this.key, e);
let r = {
id: W(),
set: { "customer.page": n }
};
d_.call("POST /v1/sessions/{session}/data", {
...t,
body: r
}).then(() => this.store.set(this.key, {
...e,
page: n
}), () => null);
}, a);
}
stop() {
clearTimeout(this.timer);
}
}, e1 = 5e3, t1 = 10, n1 = 8, r1 = "unknown", i1 = "*", a1 = I(!dc), o1 = I(0), s1 = I(!!uc), c1 = I(!1), l1 = window.name === "holdfast-loader" || !!uc, u1 = 0, d1 = 0, f1 = (e) => e ? ll(e) : "", p1 = () => f1(Z.peek().token), m1 = (e) => f_(e)?.subject || ($.get(`owner.${e}`)?.hash ?? ""), h1 = (e, t = 0) => e < t && t <= Date.now(), g1 = ({ subject: e }) => !p1() || e === "" || e === p1();
function _1() {
Z.value = {}, hg.value = {};
}
var e0 = new is("customer", (e) => {
let t = (t) => !!t && [i1, t].includes(e);
ud((e) => t(p_(e.slice($.prefix.length)))), t(K.service) && (p1() && p1() === m1(K.service) || _1(), o1.value += 1);
});
function t0({ pending: e, ...t }, n) {
s1.value ||= e === "true";
let [r, i] = [f1(t.token), m1(K.service)], a = r && i && r !== i, o = $.get(`owner.${K.service}`)?.at ?? 0;
if (a && h1(n, o)) return d1 = o, _1();
if (r && p1() && r !== p1() && _1(), Z.value = {
...Z.value,
...t
}, !r) return;
let s = [...new Set($.keys("").flatMap((e) => p_(e) ?? []))].filter((e) => a && m1(e) === i);
a && m_((e) => s.includes(e) || e.startsWith("invited.")), $.set(`owner.${K.service}`, {
hash: r,
at: h1(n, o) ? o : n
});
for (let e of s) e0.announce(e);
}
function n0() {
let e = !m1(K.service) || p1() === m1(K.service);
!l1 && e && (a1.value = !0);
}
function r0() {
m_((e) => e === K.service || e.startsWith("invited."));
let e = [Z.value, hg.value];
e0.announce(K.service), [Z.value, hg.value] = e;
}
async function i0() {
let e = f_();
if (!e || (e.subject ?? r1) !== r1) return;
let t = e.session ? void 0 : f1(e.identity);
for (let n = 0; e.session && t === void 0 && n < n1; n += 1) {
let n = {
token: e.token,
path: { session: e.session }
}, r = await _a(() => d_.call("GET /v1/sessions/{session}", n)).catch(() => null);
t = r ? r.identity_hash : r1;
}
let n = f_();
n?.key === e.key && $.set(`visit.${K.service}`, {
...n,
subject: t ?? r1
});
}
var a0 = new fo("localStorage", "holdfast."), o0 = I(a0.get("sound") ?? !0);
R(() => a0.set("sound", o0.value));
var s0 = null;
function c0() {
if (o0.value && navigator.userActivation?.hasBeenActive !== !1) try {
s0 ??= new AudioContext();
for (let [e, t] of [[0, 660], [.12, 880]]) l0(s0, s0.currentTime + e, t);
} catch {}
}
function l0(e, t, n) {
let r = e.createOscillator(), i = e.createGain();
r.frequency.value = n, i.gain.setValueAtTime(1e-4, t), i.gain.exponentialRampToValueAtTime(.12, t + .02), i.gain.exponentialRampToValueAtTime(1e-4, t + .3), r.connect(i).connect(e.destination), r.start(t), r.stop(t + .32);
}
var u0 = () => pg.peek() && document.visibilityState === "visible" && (!!uc || document.hasFocus()), d0 = class {
constructor() {
this.count = I(0), this.preview = I(null);
}
add(e, t) {
this.count.value += 1, pg.value || (this.preview.value = {
name: e,
text: t
}), c0();
}
clear() {
this.count.value = 0, this.preview.value = null;
}
};
function f0(e) {
let { session: t, subscribe: n, getSnapshot: r } = e, i = I(r()), a = (e) => L(() => i.value[e]);
return n(() => i.value = r()), {
session: t,
events: a("events"),
parties: a("parties"),
outbox: a("outbox"),
typists: a("typists"),
answers: a("answers"),
read: a("read"),
originals: I(new Map()),
files: new gm(t, () => e.access.token),
send: (t, n) => e.send(t, n),
isMine: (t) => t === e.party,
party: (e = 0) => r().parties.get(e),
withdraw: (t) => (e.discard(t), t.frame.text ?? ""),
state: i,
conversation: e
};
}
function p0(e, t) {
if (!e) return t ? X("reply.within", { time: aa(t) }) : X("reply.soon");
let n = na(Date.now(), e);
return X(n < 1 ? "reply.today" : n === 1 ? "reply.tomorrow" : "reply.day", {
day: ra(e),
time: U(e)
});
}
var m0 = class {
constructor() {
this.left = I(null);
}
count(e) {
this.over();
let t = () => {
this.left.value = d_.clock.secondsUntil(e);
};
t(), this.timer = setInterval(t, 1e3);
}
over() {
clearInterval(this.timer), this.left.value = null;
}
}, h0 = [
"customer",
"agent",
"supervisor",
"bot"
];
function g0(e, t) {
return e.type === "message" ? h0.includes(t.party(e.by)?.role ?? "") : e.type === "notice" ? am(e) : e.type === "closed";
}
var _0 = 6e4, ev = (e) => !!e?.session && !(Date.parse(e.expires_at ?? "") < Date.now());
function tv({ resume: e, invitation: t }, n) {
return n instanceof G ? e ? X("refused.link") : t && [
401,
403,
404,
410
].includes(n.status) ? X("refused.invitation") : hi(n.details) : hi({});
}
var nv = new Map([["survey.stars", "stars"], ["survey.comment", "comment"]]), rv = class {
constructor(e) {
this.view = I("form"), this.model = I(null), this.conversation = L(() => this.model.value?.conversation), this.state = L(() => this.model.value?.state.value), this.request = I(""), this.line = L(() => this.request.value || (this.state.value?.connection ?? "")), this.ended = L(() => this.state.value?.ended ?? ""), this.step = I(""), this.survey = L(() => this.ended.value ? nv.get(this.step.value) : void 0), this.asks = L(() => this.step.value !== "" && !this.survey.value), this.trouble = I(""), this.unread = new d0(), this.idle = new m0(), this.question = ld($, `question.${K.service}`), this.text = ld($, `draft.${K.service}`), this.partner = L(() => this.model.value ? l_(this.model.value) : null), this.canReopen = L(() => this.ended.value === "over" && (this.keepsThread || !!(K.resume && this.service.value?.continue))), this.pages = new __($), this.email = "", this.name = K.service, this.service = e, this.push = new c_($, e);
let t = f_(), n = ev(t) && t?.session === K.resume?.session ? null : K.resume, r = K.invited ?? n;
r && (this.name = `invited.${r.session}`), n && !ev(f_(this.name)) ? this.enter({
resume: n.token,
invited: n.session
}) : this.enter(), window.addEventListener("storage", ({ key: e }) => e === `${$.prefix}visit.${this.name}` && this.elsewhere());
let { token: i } = Z.peek();
Z.subscribe((e) => {
e.token && e.token !== i && queueMicrotask(() => this.elsewhere(!0)), i = e.token;
}), L(() => this.state.value?.step ?? "").subscribe((e) => this.step.value = e), R(() => this.looked()), R(() => {
let [e, t] = [gg.value, this.conversation.value];
e && t && this.line.value === "connected" ? this.pages.report(t, e) : this.pages.stop();
}), R(() => {
mg.value && !this.ended.value && this.conversation.value?.registerDevice(mg.value).catch(console.error);
}), R(() => {
this.ended.value && this.idle.over(), this.findReply();
}), setInterval(() => pg.value && this.findReply(), _0), document.addEventListener("visibilitychange", () => {
this.looked(), this.findReply();
}), window.addEventListener("focus", () => this.looked());
}
get isInvited() {
return this.name !== K.service;
}
get keepsThread() {
return !this.isInvited && !!this.service.value?.reopen;
}
begin(e) {
this.enter(i_(e, this.isInvited));
}
say(e) {
let t = this.conversation.value;
!t || !this.canReopen.value || this.asks.value ? t?.send(e) : this.keepsThread ? this.reopen(t, e) : this.enter({
text: e,
invited: t.session,
continues: t.access.token
});
}
again() {
let e = this.state.value?.outbox.flatMap(({ frame: e }) => e.op === "send" && e.text ? [e.text] : []) ?? [], t = [
this.question.value,
...e,
this.text.value
].filter((e) => e.trim());
this.leave(), this.text.value = "", this.question.value = t.join("\n\n"), this.elsewhere();
}
reset() {
this.leave(), this.push.reset(), this.trouble.value = "", this.unread.clear(), this.elsewhere();
}
async reopen(e, t) {
if (this.text.value = t, this.request.value) return;
this.request.value = "connecting";
let n = e.getSnapshot().events.some((e) => e.type === "flow" && e.step === "survey.comment" && e.state !== "begun") && await d_.call("POST /v1/sessions/{session}/messages", {
...e.access,
body: {
id: W(),
text: t
}
}).catch(() => null), r = n || this.conversation.value !== e ? e : await e.reopen().catch(() => null);
if (this.conversation.value === e) {
if (this.request.value = "", !r) return this.again();
n || this.open(r), this.text.value.startsWith(t) && (this.text.value = this.text.value.slice(t.length).trimStart(), n || this.say(t));
}
}
async enter(e) {
let t = f_(this.name), n = e ?? (t?.session ? null : t);
this.client?.stop();
let r = u_({
name: this.name,
identity: Z.peek().token && !this.isInvited ? () => Z.peek().token : void 0,
onRetry: () => this.request.value &&= "reconnecting"
});
this.client = r, n && (this.view.value = "starting", this.trouble.value = "", this.request.value = "connecting");
try {
let i = await (e ? r.start(e) : r.resume({ preferStored: !0 }));
if (!i || this.client !== r) return;
n ? this.pages.created(i.session, n.data?.["customer.page"] ?? "") : t || (this.text.value ||= this.question.value), (n || !t) && (this.question.value = ""), this.open(i);
let a = t && !n && Z.peek().token && await r.resume();
a && a !== i && this.client === r && this.open(a);
} catch (e) {
if (this.client !== r || !n) return;
n.resume && (this.name = K.service), e instanceof G && (this.question.value ||= n.text ?? ""), this.trouble.value = tv(n, e), this.show(null);
}
}
open(e) {
e.onEvent((t) => this.happened(t, e)), this.email = f_(this.name)?.email ?? "", this.push.follow(e), this.show(e);
}
show(e) {
en(() => {
this.idle.over(), this.model.value = e && f0(e), this.request.value = "", this.view.value = e ? "talk" : "form";
});
}
happened(e, t) {
let n = this.model.value;
if (n?.conversation !== t) return;
e.type === "idle_alert" && !this.ended.value && this.idle.count(e.closes_at), g0(e, n) && this.idle.over(), e.type === "message_deleted" && (this.unread.preview.value = null);
let r = rm(e);
r === null || n.isMine(e.by) || d_.clock.now() - Date.parse(e.at) > 6e4 || (u0() || this.unread.add(n.party(e.by)?.nick ?? "", r), this.looked());
}
async findReply() {
if (this.ended.value !== "over" || document.hidden) return;
let e = await this.conversation.value?.followUp().catch(() => null);
e && this.open(e);
}
leave() {
this.conversation.value?.forget(), this.client?.stop(), this.client = void 0, this.name = K.service, this.show(null);
}
elsewhere(e = !1) {
let t = f_(this.name);
this.view.value === "form" && (t ? t.session && g1(t) : e) && this.enter();
}
looked() {
pg.value && u0() && (this.unread.clear(), this.conversation.value?.markRead());
}
};
function iv(e, t = e) {
if (t && t !== e) return t;
let n = e.replaceAll("_", " ").trim();
return n.charAt(0).toLocaleUpperCase() + n.slice(1);
}
var av = (e) => e.replace(/[\u2066-\u2069]/g, "");
function ov(e) {
let t = (t) => e.isMine(t) ? X("talk.you") : e.party(t)?.nick || X("talk.someone");
return e.events.value.flatMap((n) => {
if (n.type === "message") return [`${U(n.at)} ${t(n.by)}: ${n.text}`];
if (n.type === "notice" && n.kind === "url") return [`${U(n.at)} ${t(n.by)}: ${n.url}`];
let r = ih(n, e);
return r ? [`${U(n.at)} ${av(r)}`] : [];
});
}
function sv(e, t) {
let n = e.events.value[0]?.at ?? new Date().toISOString(), r = [
t,
ta(n),
"",
...ov(e),
""
].join("\r\n"), i = document.createElement("a");
i.href = URL.createObjectURL(new Blob(["﻿", r], { type: "text/plain;charset=utf-8" })), i.download = `${X("copy.title", { day: av(ra(n)) })}.txt`, i.click(), setTimeout(() => URL.revokeObjectURL(i.href), 1e4);
}
var cv = () => document.querySelector("#chat .roll")?.focus({ preventScroll: !0 });
function lv({ model: e }) {
let t = e.events.value.findLast((e) => e.type === "message" && e.content?.type === "quick_replies"), n = e.outbox.value.some(({ frame: e, state: t }) => e.answer && t !== "refused");
if (!t?.content || n || e.answers.value.has(t.seq)) return null;
let { items: r } = t.content, i = (n, r) => {
e.send(r, { answer: {
to: t.seq,
picked: [n]
} }), cv();
};
return q("div", {
class: "stars",
role: "group",
"aria-label": X("survey.rating"),
children: r.map(({ id: e = "", title: t = "" }, n) => q(Y, {
bare: !0,
icon: gu,
iconLabel: X("survey.stars", {
count: n + 1,
all: r.length
}),
onClick: () => i(e, t)
}, e))
});
}
function uv({ chat: e, model: t }) {
let n = () => {
e.step.value = "", cv();
};
return q("form", {
class: "comment",
onSubmit: (e) => {
e.preventDefault();
let r = String(new FormData(e.currentTarget).get("comment")).trim();
r && t.send(r), n();
},
children: [q(ed, {
label: X("survey.comment"),
hint: X("form.optional"),
name: "comment",
lines: 2,
maxLength: 1e3
}), q("div", {
class: "row",
children: [q(Y, {
type: "submit",
primary: !0,
class: "grow",
children: X("write.send")
}), q(Y, {
bare: !0,
onClick: n,
children: X("survey.skip")
})]
})]
});
}
var dv = (e) => e?.open === !1 && !!(e.leave_message || e.async), fv = () => d_.service(K.language || navigator.language).catch(() => null), pv = [
"name",
"email",
"phone"
], mv = {
text: "text",
email: "email",
phone: "tel",
choice: "text",
long: "text"
}, hv = {
name: "name",
email: "email",
phone: "tel"
};
function gv(e) {
let t = e?.fields ?? [], n = (e) => t.some(({ name: t }) => t === e.name) ? [] : [{
...e,
choices: []
}], r = n({
name: "name",
label: X("form.name"),
kind: "text",
required: t.length === 0
}), i = n({
name: "email",
label: X("form.address"),
kind: "email",
required: !1
});
return [
...r,
...dv(e) && e?.reply_by_email ? i : [],
...t
];
}
var _v = (e) => /^\S+@\S+\.\S+$/.test(e);
function ey(e, t) {
let n = {};
for (let { name: r, kind: i, required: a } of e) {
let e = t[r]?.trim() ?? "";
a && !e ? n[r] = X("form.missing") : i === "email" && e && !_v(e) && (n[r] = X("form.email"));
}
return n;
}
function ty({ chat: e, service: t, hidden: n }) {
let r = z({}), i = gv(t), a = e.view.value === "starting";
return q("form", {
id: "welcome",
class: "form",
hidden: n,
onSubmit: (t) => {
if (t.preventDefault(), a) return;
let n = t.currentTarget, o = new FormData(n), s = (e) => String(o.get(e) ?? ""), c = Object.fromEntries(i.map(({ name: e }) => [e, s(`field.${e}`)])), l = s("first");
e.question.value = l, r.value = ey(i, c);
let u = Object.keys(r.value)[0];
if (u) return n.querySelector(`[name="field.${u}"]`)?.focus();
let d = Object.entries(c).flatMap(([e, t]) => t.trim() ? [[e, t.trim()]] : []), f = c.name?.trim();
e.begin({
...f ? { nick: f } : {},
text: l.trimEnd(),
contact: Object.fromEntries(d.filter(([e]) => pv.includes(e))),
data: Object.fromEntries(d.filter(([e]) => !pv.includes(e)).map(([e, t]) => [`customer.${e}`, t]))
});
},
noValidate: !0,
children: [
q(ed, {
label: X("form.question"),
id: "first",
name: "first",
lines: 3,
value: e.question.value,
onInput: ({ currentTarget: t }) => {
e.question.value = t.value;
}
}),
i.map((e) => q(ny, {
field: e,
trouble: r.value[e.name]
}, e.name)),
q("p", {
id: "trouble",
class: e.trouble.value ? "trouble" : "unseen",
role: "alert",
children: e.trouble.value || Object.values(r.value)[0]
}),
q(Y, {
type: "submit",
primary: !0,
"aria-disabled": a,
children: X(a ? "line.connecting" : dv(t) ? "form.send" : "form.start")
})
]
});
}
function ny({ field: e, trouble: t }) {
let { name: n, label: r, kind: i, required: a, choices: o } = e, s = ld($, `field.${K.service}/${n}`), c = Z.value[n];
return q(ed, {
label: r,
hint: a ? "" : X("form.optional"),
id: n === "name" ? "nick" : `field-${n}`,
name: `field.${n}`,
type: mv[i],
autocomplete: hv[n] ?? "off",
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
emptyLabel: X("form.choose")
} : {},
onInput: ({ currentTarget: e }) => {
s.value = e.value;
}
});
}
function ry({ chat: e }) {
let t = e.conversation.value, n = e.partner.value || e.ended.value ? null : e.state.value?.status ?? null, r = !!n && _c(n), i = !e.partner.value && !!e.state.value?.queue;
return q("div", {
id: "queue",
class: "place",
hidden: !r && !i,
children: [q("div", {
role: "status",
children: r ? q(ay, {
status: n,
email: oy(e)
}) : i && q(iy, { status: n })
}), r && t && q(sy, {
status: n,
conversation: t,
known: oy(e)
}, t.session)]
});
}
function iy({ status: e }) {
let { position: t, wait_s: n } = e?.queue ?? {};
if (!t) return q("b", { children: X("wait.moment") });
let r = e?.reply?.leave_after_s, i = !r && (e?.reply || e?.async);
return q(x, { children: [
q("b", { children: X("wait.place", { count: t }) }),
n !== void 0 && q("p", { children: X("wait.estimate", { count: Math.max(1, Math.round(n / 60)) }) }),
q("p", {
class: "soft",
children: [r && `${X("wait.limit", { time: aa(r) })} `, X(i ? "wait.more" : "wait.details")]
})
] });
}
function ay({ status: { reply: e = {}, queue: t }, email: n }) {
let r = p0(e.opens_at, e.within_s);
return e.needs_message ? q(x, { children: [q("b", { children: X("form.leave") }), q("p", { children: r })] }) : q(x, { children: [
q("b", { children: r }),
e.deferred === "slow" && !e.opens_at && t.position && q("p", { children: X("wait.place", { count: t.position }) }),
q("p", {
class: "soft",
children: e.by_email && n ? X("reply.email", { email: ei(n) }) : X("reply.here")
})
] });
}
function oy({ model: e, email: t }) {
return (e.value?.events.value.map((e) => e.type === "created" ? e.data?.["customer.email"] : e.type === "data" ? e.set?.["customer.email"] : void 0))?.findLast(Boolean) ?? t;
}
function sy({ status: { reply: e = {} }, conversation: t, known: n }) {
let r = z(!1), i = z("");
return !e.asks_email && !r.value ? e.by_email && n && !e.needs_message ? q(Y, {
bare: !0,
class: "change",
onClick: () => r.value = !0,
children: X("reply.change")
}) : null : q("form", {
class: "address",
onSubmit: (a) => {
a.preventDefault();
let o = String(new FormData(a.currentTarget).get("email")).trim(), s = _v(o) && !(e.asks_email && o === n);
i.value = s ? "" : X("form.email"), s && (t.setData({ "customer.email": o }), r.value = !1, cv());
},
noValidate: !0,
children: [q(ed, {
label: X("reply.ask"),
name: "email",
type: "email",
dir: "ltr",
autocomplete: "email",
maxLength: 254,
defaultValue: n,
error: i.value
}), q(Y, {
type: "submit",
children: X("reply.save")
})]
});
}
function cy({ chat: e, title: t }) {
let n = e.model.value, r = e.ended.value !== "", i = r && !e.asks.value, a = e.survey.value, o = !i || e.canReopen.value && a !== "comment";
return q("section", {
id: "chat",
hidden: !n,
"aria-label": t,
children: [
n && q(lg, {
model: n,
id: "log",
customer: i ? "over" : (e, t) => n.send(e, { answer: t }),
children: [
a === "stars" && q(lv, { model: n }),
q(ah, { model: n }),
q(eh, {
model: n,
id: "pending",
onEdit: (t) => e.text.value = uy(e.text.value, t)
}),
q(dm, { model: n }),
e.ended.value === "token" && q("p", {
class: "event",
children: X("refused.gone")
})
]
}, n.session),
q(ry, { chat: e }),
q(ly, { chat: e }),
n && a === "comment" && q(uv, {
chat: e,
model: n
}),
n && o && q(od, {
id: "text",
formId: "composer",
draft: e.text,
focus: document.hasFocus(),
before: !i && q(sm, { model: n }),
onSend: (t) => e.say(t),
onTyping: (t, n) => e.conversation.value?.typing(t, n)
}),
q("div", {
id: "after",
hidden: !r || e.canReopen.value || a === "comment",
children: [q(Y, {
primary: !a,
id: "again",
icon: fu,
onClick: () => e.again(),
children: X("menu.new")
}), q(Y, {
icon: uu,
onClick: () => n && sv(n, t),
children: X("menu.save")
})]
})
]
});
}
function ly({ chat: e }) {
let t = e.idle.left.value;
return q(x, { children: [
q("p", {
id: "idle",
class: "notice",
role: "alert",
hidden: t === null,
children: t ? X("idle.left", { count: t }) : X("idle.over")
}),
q("p", {
class: "notice",
role: "status",
hidden: e.line.value !== "reconnecting",
children: X("line.reconnecting")
}),
e.push.hasFailed.value && q("p", {
id: "notify-failed",
class: "notice",
role: "alert",
children: X("notify.failed")
})
] });
}
var uy = (e, t) => e.trim() ? `${t}
${e}` : t;
function dy({ chat: e, title: t, logo: n }) {
let r = e.partner.value, i = e.line.value;
return q("header", { children: [
r ? q(td, {
name: r.nick ?? "",
highlighted: !0
}) : n && q("img", {
class: "logo",
src: n,
alt: ""
}),
q("div", {
class: "grow",
children: [q("h1", {
id: "title",
class: "cut",
dir: "auto",
children: r?.nick || t
}), q("p", {
id: "line",
class: "cut",
role: "status",
"data-state": i,
children: i === "connected" && r && !r.isAway ? `${t}, ${X("line.here")}` : i && i !== "reconnecting" ? X(`line.${i}`) : ""
})]
}),
e.model.value && q(fy, {
chat: e,
title: t
}),
dc && q(Y, {
bare: !0,
iconLabel: X("menu.close"),
icon: tu,
onClick: () => Q("close")
})
] });
}
function fy({ chat: e, title: t }) {
let n = z(!1), r = N(null), i = e.model.value, a = !!e.push.choice.value;
it(() => {
let e = (e) => {
r.current?.contains(e.target) || (n.value = !1);
};
return document.addEventListener("pointerdown", e), document.addEventListener("focusin", e), () => {
document.removeEventListener("pointerdown", e), document.removeEventListener("focusin", e);
};
}, []);
let o = (e) => () => {
n.value = !1, e();
};
return q("div", {
class: "menu",
ref: r,
onKeyDown: (e) => {
e.key === "Escape" && n.value && (e.stopPropagation(), n.value = !1, r.current?.querySelector("button")?.focus());
},
children: [q(Y, {
bare: !0,
iconLabel: X("menu.open"),
icon: nu,
"aria-expanded": n.value,
onClick: () => {
n.value = !n.value;
}
}), q("div", {
class: "items",
hidden: !n.value,
children: [
q(Y, {
bare: !0,
icon: uu,
onClick: o(() => i && sv(i, t)),
children: X("menu.save")
}),
q(Y, {
bare: !0,
icon: _u,
"aria-pressed": o0.value,
onClick: () => {
o0.value = !o0.value;
},
children: [X("menu.sound"), o0.value ? q(ru, {}) : null]
}),
o_.value && !e.ended.value && q(Y, {
bare: !0,
id: "notify",
icon: fu,
"aria-pressed": a,
onClick: () => e.push.toggle(),
children: [X("notify.button"), a ? q(ru, {}) : null]
}),
e.ended.value ? q(Y, {
bare: !0,
icon: fu,
onClick: o(() => e.again()),
children: X("menu.new")
}) : q(Y, {
bare: !0,
id: "end",
icon: du,
onClick: o(() => e.conversation.value?.close()),
children: X("menu.end")
})
]
})]
});
}
function py({ chat: e, service: { value: t } }) {
let n = K.title || iv(K.service, t?.title), r = e.view.value !== "talk", i = e.unread.count.value;
document.title = i ? `(${i}) ${n}` : n;
let a = pg.value ? null : e.unread.preview.value;
return it(() => Q("unread", { count: i }), [i]), it(() => {
document.documentElement.classList.toggle("peeks", !!a), Q("peek", { on: !!a });
}, [!!a]), a ? q(hy, {
...a,
onClose: () => e.unread.preview.value = null
}) : q("main", {
class: r ? "chat greets" : "chat",
onKeyDown: (e) => {
e.key === "Escape" && Q("close");
},
children: [
q(dy, {
chat: e,
title: n,
logo: t?.appearance?.logo
}),
r && q(gy, { service: t }),
q(ty, {
chat: e,
service: t,
hidden: !r
}),
q(cy, {
chat: e,
title: n
})
]
});
}
function my() {
return q("main", {
class: "chat prompt",
children: [
c1.value && !s1.value ? q(Y, {
primary: !0,
onClick: () => a1.value = !0,
children: X("peek.open")
}) : q("p", {
role: "status",
children: X("line.connecting")
}),
c1.value && q(Y, {
onClick: r0,
children: X("menu.new")
}),
q(Y, {
onClick: () => Q("close"),
children: X("menu.close")
})
]
});
}
function hy({ name: e, text: t, onClose: n }) {
return q("div", {
class: "peek",
children: [
q(td, {
name: e,
highlighted: !0
}),
q("button", {
type: "button",
class: "said",
"aria-label": X("peek.open"),
onClick: () => Q("open"),
children: [q("b", {
dir: "auto",
children: e
}), q("span", {
dir: "auto",
children: ap(t)
})]
}),
q(Y, {
bare: !0,
iconLabel: X("menu.close"),
icon: du,
onClick: n
})
]
});
}
function gy({ service: e }) {
var t;
let n = e?.open === !1, r = dv(e);
return q("div", {
class: "hello",
children: [
q("h2", {
dir: "auto",
children: r ? X("form.leave") : n ? (t = e.opens_at) ? na(Date.now(), t) === 0 ? X("form.opensToday", { time: U(t) }) : X("form.opens", {
day: ra(t),
time: U(t)
}) : X("form.closed") : e?.appearance?.headline || X("form.hello")
}),
r && q("p", { children: p0(e?.opens_at) }),
e?.greeting && !n && q("p", {
dir: "auto",
children: e.greeting
}),
q("svg", {
class: "wave",
viewBox: "0 0 400 26",
preserveAspectRatio: "none",
"aria-hidden": "true",
children: q("path", { d: "M0 12c50 0 50 8 100 8s50-12 100-12 50 10 100 10 50-8 100-8v16H0z" })
})
]
});
}
function _y(e) {
let t = this.length - 1;
for (; t >= 0 && !e(this[t], t, this);) --t;
return t;
}
function e2(e) {
return this[this.findLastIndex(e)];
}
for (let [e, t] of Object.entries({
findLast: e2,
findLastIndex: _y
})) e in Array.prototype || Object.defineProperty(Array.prototype, e, {
value: t,
writable: !0,
configurable: !0
});
var t2 = I(null), n2 = document.documentElement;
n2.classList.toggle("framed", dc), ["light", "dark"].includes(K.theme) && n2.classList.add(K.theme);
function r2() {
let e = K.theme ? K.theme === "dark" : i2.matches, t = K.accent || t2.value?.appearance?.accent || "";
n2.style.cssText = "";
for (let [n, r] of Object.entries(_s(t, e) ?? {})) n2.style.setProperty(n, r);
}
var i2 = matchMedia("(prefers-color-scheme: dark)");
i2.addEventListener("change", r2), R(r2);
var a2 = document.getElementById("page"), o2 = async function(e, t) {
let n = ri([mr.peek() ?? "", ...e], t);
gr = n;
try {
await Promise.all(_r.map((e) => e(n)));
} catch {
await Promise.all(_r.map((e) => e("en")));
}
B.value = e.find((e) => e.toLowerCase().startsWith(n)) ?? n, document.documentElement.lang = B.value, document.documentElement.dir = hr.includes(n) ? "rtl" : "ltr";
}(cc, di), s2 = (e) => {
t2.value = e, e?.track_page && Q("track"), s_(e);
}, c2 = K.service === "_preview" ? function(e) {
addEventListener("message", ({ source: t, data: n }) => lc && t === parent && n?.holdfast === "preview" && e(n.service)), addEventListener("submit", (e) => {
e.preventDefault(), e.stopPropagation();
}, !0);
}(s2) : fv().then(s2);
n2.classList.add("early"), Promise.race([Promise.all([o2, c2]), sa(500)]).then(() => n2.classList.remove("early")), window.addEventListener("hashchange", () => location.reload());
var l2 = () => {
(document.hasFocus() && document.activeElement === document.body && matchMedia("(pointer: fine)").matches ? [...document.querySelectorAll("#text, #first")] : []).find((e) => e.offsetParent)?.focus();
};
window.addEventListener("focus", l2), a2 && (K.notify || K.unsubscribe) ? k(q(
// src/chat/notify/Prompt.tsx
function({ service: { value: e } }) {
let t = z("ask"), { unsubscribe: n } = K, r = n ? "emails" : "notify", i = K.title || iv(K.service, e?.title), a = async () => {
if (!n) return o_.value?.subscribeForOpener(e?.vapid_key ?? "");
let { session: t, token: r } = n;
await _a(() => d_.call("POST /v1/sessions/{session}/unsubscribe", {
path: { session: t },
query: { token: r }
}));
};
return document.title = i, q("main", {
class: "chat prompt",
children: [
q("h1", {
dir: "auto",
children: i
}),
q("p", {
role: "status",
children: X(`${r}.${t.value}`)
}),
q(Y, {
primary: !0,
hidden: t.value === "done",
disabled: !n && !o_.value,
onClick: () => a().then(() => t.value = "done", () => t.value = "failed"),
children: X(`${r}.button`)
})
]
});
},
{ service: t2 }
), a2) : a2 && a1.subscribe((e) => e ? function(e) {
let [t, n] = [new rv(t2), o1.peek()];
o1.subscribe((r) => {
r > n && t.reset(), k(q(py, {
chat: t,
service: t2
}, r), e), l2();
}), R(() => Q("talking", { on: !!t.model.value && !t.ended.value }));
}(a2) : k(q(my, {}), a2)), dc && async function() {
tc();
let e = i0();
_g(async (t) => {
await e, e0.check();
let n = "at" in t && t.at || Date.now(), r = !h1(n, d1) && !h1(n, $.get("resetAt") ?? 0);
t.holdfast === "shown" && ([l1, u1] = [!1, t.slowest ?? u1]), t.holdfast === "reset" && function(e) {
_1(), e !== $.get("resetAt") && (m_(() => !0), $.set("resetAt", e), e0.announce(i1)), Q("reset");
}(n), t.holdfast === "identify" && r && t0(e_(t.known), n), t.holdfast === "set" && r && (hg.value = {
...hg.value,
...e_(t.data)
}), t.holdfast === "reset" && Q("customer", { hash: "" }), t.holdfast === "identify" && t.known?.token && Q("customer", { hash: f1(`${t.known.token}`) }), n0();
}), Q("ready"), await e, n0(), o1.subscribe(n0), await sa(e1), c1.value = !0, await sa(t1 * u1 - e1), l1 || s1.value || p1() || (a1.value = !0);
}();
