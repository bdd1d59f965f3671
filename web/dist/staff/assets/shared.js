// node_modules/preact/dist/preact.mjs
var e, t, n, r, i, a, o, s, c, l, u, d, f = Symbol.for("pv"), p = {}, m = [], h = /^m(i|n|o|s|text|space)$/, g = Array.isArray, _ = m.slice, v = Object.assign;
function y(e) {
	e && e.parentNode && e.remove();
}
function b(e, t, n) {
	var r, i, a, o = {}, s = arguments.length;
	for (a in t) a == "key" ? r = t[a] : a == "ref" && typeof e != "function" ? i = t[a] : o[a] = t[a];
	return s > 2 && (o.children = s > 3 ? _.call(arguments, 2) : n), x(e, o, r, i, null);
}
function x(n, r, i, a, o) {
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
		constructor: f,
		__v: o || ++t,
		__i: -1,
		__u: 0
	};
	return !o && e.vnode && e.vnode(s), s;
}
function S(e) {
	return e.children;
}
function C(e, t) {
	this.props = e, this.context = t, this.__g = 0;
}
function ee(e, t) {
	if (t != null) {
		for (var n; t < e.__k.length; t++) if ((n = e.__k[t]) && n.__e) return n.__e;
		if (typeof e.type != "function" || e.props.__P) return null;
	}
	return e.__ && ee(e.__, e.__i + 1);
}
function w(t) {
	(8 & t.__g || (t.__g |= 8, r.push(t), a++)) && i == e.debounceRendering || ((i = e.debounceRendering) || queueMicrotask)(T);
}
function T() {
	try {
		for (var t, n, s, c, l, u, d, p = 1; r.length;) if (e.__k && e.__k(), r.length > p && r.sort(o), t = r.shift(), p = r.length, t && 8 & t.__g && (l = t.__P) && (c = (n = t.__v).__e, u = [], d = [], (s = v({ constructor: f }, n)).__v = n.__v + 1, e.vnode && e.vnode(s), oe(l, s, n, t.__n, l.namespaceURI, 32 & n.__u ? [c] : null, u, c || ee(n), 32 & n.__u, d), s.__v = n.__v, s.__.__k[s.__i] = s, O(u, s, d), n.__ = n.__e = null, s.__e != c)) for (; (s = s.__) && s.__c && !s.props.__P;) s.__e = null, s.__k.some(function(e) {
			return e && (s.__e = e.__e);
		});
	} finally {
		(a = r.length) && (i || queueMicrotask)(T);
	}
}
function te(e, t, n, r, i, a, o, s, c, l, u) {
	var d, f, h, _, v, y, b, x = r.__k || m;
	for (g(t) || (t = [t]), c = ne(n, t, x, c, y = t.length), d = 0; d < y; d++) (h = n.__k[d]) != null && (f = ~h.__i && x[h.__i] || p, h.__i = d, b = oe(e, h, f, i, a, o, s, c, l, u), _ = h.__e, (f.ref != h.ref || 8 & f.__u) && (f.ref && k(f.ref, null, h, f), h.ref && u.push(h.ref, h.__c || _, h)), v ||= _, !(4 & h.__u) || h.__v && c && c == f.__e && typeof h.type == "function" ? typeof h.type == "function" && b !== void 0 ? c = b : _ && (c = _.nextSibling) : c = E(h, c, e, !f.__v), f.__ && (f.__ = f.__e = null), h.__u &= -21);
	return n.__e = v, c;
}
function ne(e, t, n, r, i) {
	var a, o, s, c, l, u, d, p, m, h = n.length, _ = h, v = 0, y = 0, b = e.__k = Array(i);
	for (a = 0; a < i; a++) (o = t[a]) != null && typeof o != "boolean" && typeof o != "function" ? (typeof o != "object" || o.constructor === String ? o = b[a] = x(null, o) : g(o) ? o = b[a] = x(S, { children: o }) : o.constructor === f && o.__b ? o = b[a] = x(o.type, o.props, o.key, o.ref, o.__v) : b[a] = o, c = a + v, o.__ = e, o.__b = e.__b + 1, s = null, ~(l = o.__i = re(o, n, c, _)) && (_--, (s = n[l]) && (s.__u |= 2)), s && s.__v ? (o.__u |= 16, l == c - 1 ? v-- : l == c + 1 ? v++ : l != c && (l > c ? v-- : v++, y = 1)) : (~l || (i > h ? v-- : i < h && v++), typeof o.type != "function" && (o.__u |= 4))) : b[a] = null;
	if (y) {
		for (u = [], d = [], a = 0; a < i; a++) if ((o = b[a]) && 16 & o.__u) {
			for (v = 0, p = u.length; v < p;) u[m = v + p >> 1] < o.__i ? v = m + 1 : p = m;
			u[v] = o.__i, d[a] = v + 1;
		}
		for (v = u.length; a--;) d[a] && (d[a] == v ? v-- : b[a].__u |= 4);
	}
	if (_) for (a = 0; a < h; a++) !(s = n[a]) || 2 & s.__u || (s.__e == r && (r = ee(s)), ue(s, s));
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
function re(e, t, n, r) {
	var i, a = e.key, o = e.type, s = t[n], c = s && !(2 & s.__u);
	if (s === null && a == null || c && a == s.key && o == s.type) return n;
	if (r > +!!c) {
		for (i = n - 1; i >= 0; i--) if ((s = t[i]) && !(2 & s.__u) && a == s.key && o == s.type) return i;
		for (i = n + 1; i < t.length; i++) if ((s = t[i]) && !(2 & s.__u) && a == s.key && o == s.type) return i;
	}
	return -1;
}
function ie(e, t, n) {
	n ??= "", t[0] == "-" ? e.setProperty(t, n) : e[t] = n;
}
function ae(e, t, n, r, i) {
	var a, o;
	if (t == "style") {
		if (typeof n == "string") e.style.cssText = n;
		else {
			if (typeof r == "string" && (e.style.cssText = r = ""), r) for (t in r) n && t in n || ie(e.style, t);
			if (n) for (t in n) r && n[t] === r[t] || ie(e.style, t, n[t]);
		}
	} else if (t[0] == "o" && t[1] == "n") typeof n != "function" && (n = null), (e.__e ||= {})[t] = n, n && typeof r == "function" || (o = u[t] || (u[t] = D(t)), (e.__a ||= {})[t] = l, a = t != (t = t.replace(c, "$1")), (t = t.slice(2))[0] < "a" && (t = t.toLowerCase()), n ? e.addEventListener(t, o, a) : e.removeEventListener(t, o, a));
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
function D(t) {
	return function(n) {
		var r = this.__e;
		if (r) {
			if (r = r[t], n[s] == null) n[s] = l++;
			else if (n[s] < this.__a[t]) return;
			return r(e.event ? e.event(n) : n);
		}
	};
}
function oe(t, n, r, i, a, o, s, c, l, u) {
	var d, p, h, g, _, b, x, w, T, ne, E, re, ie, ae, D, oe, O, k, A = n.type;
	if (n.constructor !== f) return null;
	128 & r.__u && (l = 32 & r.__u, d = r.__c.__z) && (n.__u |= l, p = o = [], d.nodeType == 8 ? c = se(d, o) : o.push(d), c = o[0] || c), (d = e.__b) && d(n);
	e: if (typeof A == "function") {
		h = s.length;
		try {
			if (w = n.props, T = (d = A.prototype) && d.render, ne = (d = A.contextType) && i[d.__c], E = d ? ne ? ne.props.value : d.__ : i, (g = r.__c) ? (n.__c = g, 2 & g.__g && (g.__g |= 1)) : (T ? n.__c = g = new A(w, E) : (n.__c = g = new C(w, E), g.constructor = A, g.render = de), ne && ne.sub(g), g.state || (g.state = {}), g.__n = i, g.__g |= 8, g.__h = [], g.__k = []), T && (g.__s || (g.__s = g.state), A.getDerivedStateFromProps && (g.__s == g.state && (g.__s = v({}, g.__s)), v(g.__s, A.getDerivedStateFromProps(w, g.__s)))), _ = g.props, b = g.state, g.__v = n, r.__c) {
				if (w !== _ && T && !A.getDerivedStateFromProps && g.componentWillReceiveProps && g.componentWillReceiveProps(w, E), n.__v == r.__v && !(8 & g.__g) || !(4 & g.__g) && g.shouldComponentUpdate && !1 === g.shouldComponentUpdate(w, g.__s, E)) {
					n.__v != r.__v && (g.props = w, g.state = g.__s, g.__g &= -9), n.__e = r.__e, n.__k = r.__k, n.__k.some(function(e) {
						e && (e.__ = n);
					}), m.push.apply(g.__h, g.__k), g.__k = [], g.__h.length && s.push(g), c = ee(r);
					break e;
				}
				g.componentWillUpdate && g.componentWillUpdate(w, g.__s, E), T && g.componentDidUpdate && g.__h.push(function() {
					g.componentDidUpdate(_, b, x);
				});
			} else T && !A.getDerivedStateFromProps && g.componentWillMount && g.componentWillMount(), T && g.componentDidMount && g.__h.push(g.componentDidMount);
			g.context = E, g.props = w, g.__P = t, g.__g &= -5, re = e.__r, ie = T ? 1 : 25;
			do
				g.__g &= -9, re && re(n), d = g.render(g.props, g.state = g.__s, g.context);
			while (8 & g.__g && --ie);
			T && (m.push.apply(g.__h, g.__k), g.__k = []), g.state = g.__s, g.getChildContext && (i = v({}, i, g.getChildContext())), T && r.__c && g.getSnapshotBeforeUpdate && (x = g.getSnapshotBeforeUpdate(_, b)), ae = d && d.type === S && d.key == null ? d.props.children : d, w.__P && (d = c, a = (t = w.__P).namespaceURI, l = o = null, r.props && r.props.__P != t && (r.__k.some(function(e) {
				e && ue(e, e);
			}), r.__k = null), c = r.__k && ee(r, 0)), c = te(t, ae, n, r, i, a, o, s, c, l, u), w.__P && (n.__e = null, c = d), n.__u &= -161, p && p.some(y), g.__h.length && s.push(g), 1 & g.__g && (g.__g &= -4);
		} catch (t) {
			if (s.length = h, n.__v = null, l || o) {
				if (t && t.then) {
					if (n.__u |= 128 | l, o) {
						for (~(O = o.indexOf(c || void 0)) || (O = o.length); (k = o[O - 1]) && k.nodeType == 8;) O--;
						for (; O < o.length; O++) if (k = o[O]) {
							if (o[O] = null, D) {
								if (k == oe) break;
							} else {
								if (k.nodeType != 8) break;
								k.data.startsWith("$s") && (oe = se(D = k));
							}
						}
					}
					if (!D) {
						for (; c && c.nodeType == 8 && c.nextSibling;) c = c.nextSibling;
						D = c;
					}
					(d = se(D = n.__c.__z || (n.__c.__z = D))) ? (n.__e = D, c = d) : n.__e = c, c &&= c.nextSibling;
				} else o && o.some(y);
			} else n.__e = r.__e;
			n.__k ||= r.__k || [], n.__k.some(function(e) {
				e && (e.__ = n);
			}), t && t.then || ce(n), (d = r.__c) && d.__v != n && ((n.__c = d).__v = n), e.__e(t, n, r);
		}
	} else c = n.__e = le(r.__e, n, r, i, a, o, s, l, u, t);
	return (d = e.diffed) && d(n), c;
}
function se(e, t) {
	if (e && e.nodeType == 8 && e.data.startsWith("$s")) for (var n = 1; e = e.nextSibling;) {
		if (e.nodeType == 8) {
			if (e.data.startsWith("$s")) n++;
			else if (e.data.startsWith("/$s") && !--n) return e;
		}
		t && t.push(e);
	}
}
function ce(e) {
	e && (e.__c && (e.__c.__g |= 4), e.__k && e.__k.some(ce));
}
function O(t, n, r) {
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
function le(t, n, r, i, a, o, s, c, l, u) {
	var d, f, m, g, v, b, x, S, C = r.props || p, w = n.props, T = n.type;
	if (T == "svg" ? a = "http://www.w3.org/2000/svg" : T == "math" ? a = "http://www.w3.org/1998/Math/MathML" : a ||= "http://www.w3.org/1999/xhtml", o) {
		for (d = 0; d < o.length; d++) if ((v = o[d]) && (T ? v.localName == T : v.nodeType == 3)) {
			t = v, o[d] = null;
			break;
		}
	}
	if (!t) {
		if (S = u.ownerDocument || document, !T) return S.createTextNode(w);
		t = S.createElementNS(a, T, w.is ? w : u), c &&= (e.__m && e.__m(n, o), !1), o = null;
	}
	if (T) {
		if (u = T == "template" && t.content || t, o = T == "textarea" && w.defaultValue != null ? null : o && _.call(u.childNodes), !c && o) for (C = {}, d = 0; d < t.attributes.length; d++) C[(v = t.attributes[d]).name] = v.value;
		for (d in C) v = C[d], d == "dangerouslySetInnerHTML" ? m = v : d == "children" || d in w || d == "value" && "defaultValue" in w || d == "checked" && "defaultChecked" in w || ae(t, d, null, v, a);
		for (d in w) v = w[d], d == "children" ? g = v : d == "dangerouslySetInnerHTML" ? f = v : d == "value" ? b = v : d == "checked" ? x = v : c && typeof v != "function" || C[d] === v || ae(t, d, v, C[d], a);
		f ? (c || m && (f.__html == m.__html || f.__html == t.innerHTML) || (t.innerHTML = f.__html), n.__k = []) : (m && (t.textContent = ""), (T == "foreignObject" || a == "http://www.w3.org/1998/Math/MathML" && h.test(T)) && (a = "http://www.w3.org/1999/xhtml"), te(u, g, n, r, i, a, o, s, o ? o[0] : r.__k && ee(r, 0), c, l), o && o.some(y)), c && T != "textarea" || (d = "value", T == "progress" && b == null ? t.removeAttribute(d) : b == null || b === t[d] && (T != "progress" || b) || ae(t, d, b, C[d], a), d = "checked", x != null && x != t[d] && ae(t, d, x, C[d], a));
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
function ue(t, n, r) {
	var i, a, o, s;
	if (e.unmount && e.unmount(t), !(i = t.ref) || i.current && i.current != t.__e || k(i, null, n, t), i = t.__c) {
		if (i.componentWillUnmount) try {
			i.componentWillUnmount();
		} catch (t) {
			e.__e(t, n);
		}
		i.__P = i.__n = null;
	}
	if (i = t.__k) for (s = 0; s < i.length; s++) i[s] && ue(i[s], n, typeof t.type != "function" || r && !t.props.__P);
	r || ((i = t.__c) && (i = i.__z) && (a = se(i, o = [])) && (i == t.__e && o.some(y), y(a), y(i)), y(t.__e)), t.__e = t.__c = t.__ = null;
}
function de(e, t, n) {
	return this.constructor(e, n);
}
function A(t, n) {
	var r, i, a, o;
	e.__ && e.__(t, n), n.nodeType == 9 && (n = n.documentElement), i = (r = t && 32 & t.__u) ? null : n.__k, n.__k = x(S, { children: [t] }), a = [], o = [], oe(n, n.__k, i || p, p, n.namespaceURI, i ? null : n.firstChild ? _.call(n.childNodes) : null, a, i ? i.__e : n.firstChild, r, o), O(a, n.__k, o), n.__k.props.children = null;
}
function fe(e) {
	function t(e) {
		var n, r;
		return this.getChildContext || (n = new Set(), (r = {})[t.__c] = this, this.getChildContext = function() {
			return r;
		}, this.shouldComponentUpdate = function(e) {
			this.props.value != e.value && n.forEach(function(e) {
				e.__g |= 4, w(e);
			});
		}, this.sub = function(e) {
			n.add(e);
			var t = e.componentWillUnmount;
			e.componentWillUnmount = function() {
				n.delete(e), t && t.call(e);
			};
		}), e.children;
	}
	return t.__c = "__cC" + d++, t.__ = e, t.Provider = (t.Consumer = function(e, t) {
		return e.children(t);
	}).contextType = t, t;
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
	return e != null && e.constructor === f;
}, C.prototype.setState = function(e, t) {
	var n = this.__s;
	n && n != this.state || (n = this.__s = v({}, this.state)), typeof e == "function" && (e = e(v({}, n), this.props)), e && (v(n, e), this.__v && (t && this.__k.push(t), w(this)));
}, C.prototype.forceUpdate = function(e) {
	this.__v && (this.__g |= 4, e && this.__h.push(e), w(this));
}, C.prototype.render = S, r = [], a = 0, o = function(e, t) {
	return e.__v.__b - t.__v.__b;
}, s = Symbol(), c = /(PointerCapture)$|Capture$/i, l = 0, u = {}, d = 0;
// src/i18n/customer/en.ts
var pe = {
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
}, me, j, he, ge = Object.is, _e = 0, et = [], tt = [], M = e, nt = M.__r, rt = M.diffed, it = M.__c, at = M.unmount;
function ot(e) {
	var t = me++;
	M.__h && M.__h(j, t, _e || e), _e = 0;
	var n = j.__H || (j.__H = {
		__: [],
		__h: []
	});
	return n.__[t] || (n.__[t] = {});
}
function st(e) {
	return _e = 1, ct(on, e);
}
function ct(e, t, n) {
	var r, i = ot(2);
	return i.t = e, i.__c || (i.__ = [n ? n(t) : on(void 0, t), function(e) {
		var t = (i.__N || i.__)[0], n = i.t(t, e);
		ge(t, n) || (i.__N = [n, i.__[1]], i.__c.setState({}));
	}], i.__c = j, j.__f || (j.__f = !0, j.shouldComponentUpdate = (r = j.shouldComponentUpdate, function(e, t, n) {
		var i = this.__H;
		if (!i) return !0;
		var a = !1, o = this.props != e;
		if (i.__.some(function(e) {
			e.__N && (a = !0, ge(e.__[0], e.__N[0]) || (o = !0));
		}), r) {
			var s = r.call(this, e, t, n);
			return a ? s || o : s;
		}
		return !a || o;
	}))), i.__;
}
function N(e, t) {
	var n = ot(3);
	!M.__s && an(n.__H, t) && (n.__P = !0, n.__ = e, n.u = t, j.__H.__h.push(n));
}
function lt(e, t) {
	var n = ot(4);
	!M.__s && an(n.__H, t) && (n.__P = !1, n.__ = e, n.u = t, j.__h.push(n));
}
function ut(e) {
	return _e = 5, dt(function() {
		return { current: e };
	}, []);
}
function dt(e, t) {
	var n = ot(7);
	return an(n.__H, t) && (n.__ = e(), n.__H = t), n.__;
}
function ft(e, t) {
	return _e = 8, dt(function() {
		return e;
	}, t);
}
function pt(e) {
	var t = j.context[e.__c], n = ot(9);
	return n.c = e, t ? (n.__ ?? (n.__ = !0, t.sub(j)), t.props.value) : e.__;
}
function mt() {
	for (var e = ot(11), t = j.__v; !e.__;) {
		var n = t.__c || t, r = n.__m || !t.__ && (n.__m = ["P0", 0]);
		r && (e.__ = r[0] + "-" + r[1]++), t = t.__;
	}
	return e.__;
}
function ht(e) {
	for (var t, n = [], r = function() {
		try {
			nn(t);
		} catch (r) {
			e ? M.__e(r, { __: (t = t.__P) && t.__v }) : (t.__c = function() {
				throw r;
			}, n.push(t));
		}
	}; t = tt.shift();) r();
	tt = n;
}
function gt() {
	var e;
	do
		for (ht(1); e = et.shift();) {
			var t = e.__H;
			if (e.__P && t) try {
				t.__h.some(nn), t.__h.some(rn), t.__h = [];
			} catch (n) {
				t.__h = [], M.__e(n, e.__v);
			}
		}
	while (tt.length);
}
M.__k = ht, M.__r = function(e) {
	nt && nt(e);
	var t = e.__c, n = t.__H;
	n && (j == t ? t.__h = [] : (n.__h.some(nn), n.__h.some(rn)), n.__h = [], n.__.some(function(e) {
		e.__N && (e.__ = e.__N), e.u = e.__N = void 0;
	})), j = t, me = 0;
}, M.diffed = function(e) {
	rt && rt(e);
	var t = e.__c;
	t && t.__H && (t.__H.__h.length && tn(et.push(t)), t.__H.__.some(function(e) {
		e.u && (e.__H = e.u);
	})), j = null;
}, M.__c = function(e, t) {
	t.some(function(e) {
		try {
			e.__h.some(nn), e.__h = e.__h.filter(function(e) {
				return !e.__ || rn(e);
			});
		} catch (t) {
			e.__h = [function() {
				throw t;
			}];
		}
	}), it && it(e, t);
}, M.unmount = function(e) {
	at && at(e);
	var t, n, r = e.__c;
	r && r.__H && (r.__H.__.some(function(r) {
		try {
			if (r.__P && r.__c) {
				if (n === void 0) {
					for (n = e.__; n && (!n.__c || !n.__c.__P);) n = n.__;
					n &&= n.__c;
				}
				r.__P = n, tn(tt.push(r));
			} else nn(r);
		} catch (e) {
			t = e;
		}
	}), r.__H = void 0, t && M.__e(t, r.__v));
};
var _t = typeof requestAnimationFrame == "function";
function en(e) {
	var t = function() {
		clearTimeout(n), _t && cancelAnimationFrame(r), setTimeout(e);
	}, n = setTimeout(t, 35), r = _t && requestAnimationFrame(t);
}
function tn(e) {
	e != 1 && he == M.requestAnimationFrame || ((he = M.requestAnimationFrame) || en)(gt);
}
function nn(e) {
	var t = e.__c;
	typeof t == "function" && (e.__c = void 0, t());
}
function rn(e) {
	e.__c = e.__();
}
function an(e, t) {
	return !e || e.length != t.length || t.some(function(t, n) {
		return !ge(t, e[n]);
	});
}
function on(e, t) {
	return typeof t == "function" ? t(e) : t;
}
// node_modules/@preact/signals-core/dist/signals-core.module.js
var sn = Symbol.for("preact-signals");
function cn() {
	if (F > 1) F--;
	else {
		var e, t = !1;
		for ((function() {
			var e = gn;
			for (gn = void 0; e !== void 0;) {
				var t = e.S;
				if (t.v === e.v) for (var n = t.t; n !== void 0; n = n.x) n.i === e.i && (n.i = t.i);
				e = e.o;
			}
		})(); fn !== void 0;) {
			var n = fn;
			for (fn = void 0, pn++; n !== void 0;) {
				var r = n.u;
				if (n.u = void 0, n.f &= -3, !(8 & n.f) && tr(n)) try {
					n.c();
				} catch (n) {
					t ||= (e = n, !0);
				}
				n = r;
			}
		}
		if (pn = 0, F--, t) throw e;
	}
}
function ln(e) {
	if (F > 0) return e();
	hn = ++mn, F++;
	try {
		return e();
	} finally {
		cn();
	}
}
var un, P = void 0;
function dn(e) {
	var t = P, n = un;
	un = P = void 0;
	try {
		return e();
	} finally {
		P = t, un = n;
	}
}
var fn = void 0, F = 0, pn = 0, mn = 0, hn = 0, gn = void 0, _n = 0;
function er(e) {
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
function I(e, t) {
	this.v = e, this.i = 0, this.n = void 0, this.t = void 0, this.l = 0, this.W = t?.watched, this.Z = t?.unwatched, this.name = t?.name;
}
I.prototype.brand = sn, I.prototype.h = function() {
	return !0;
}, I.prototype.S = function(e) {
	var t = this, n = this.t;
	n !== e && e.e === void 0 && (e.x = n, this.t = e, n === void 0 ? dn(function() {
		var e;
		(e = t.W) == null || e.call(t);
	}) : n.e = e);
}, I.prototype.U = function(e) {
	var t = this;
	if (this.t !== void 0) {
		var n = e.e, r = e.x;
		n !== void 0 && (n.x = r, e.e = void 0), r !== void 0 && (r.e = n, e.x = void 0), e === this.t && (this.t = r, r === void 0 && dn(function() {
			var e;
			(e = t.Z) == null || e.call(t);
		}));
	}
}, I.prototype.subscribe = function(e) {
	var t = this;
	return ur(function() {
		var n = t.value;
		dn(function() {
			return e(n);
		});
	}, { name: "sub" });
}, I.prototype.valueOf = function() {
	return this.value;
}, I.prototype.toString = function() {
	return this.value + "";
}, I.prototype.toJSON = function() {
	return this.value;
}, I.prototype.peek = function() {
	var e = this;
	return dn(function() {
		return e.value;
	});
}, Object.defineProperty(I.prototype, "value", {
	get: function() {
		var e = er(this);
		return e !== void 0 && (e.i = this.i), this.v;
	},
	set: function(e) {
		if (e !== this.v) {
			if (pn > 100) throw Error("Cycle detected");
			{
				let e = this;
				F !== 0 && pn === 0 && e.l !== hn && (e.l = hn, gn = {
					S: e,
					v: e.v,
					i: e.i,
					o: gn
				});
			}
			this.v = e, this.i++, _n++, F++;
			try {
				for (var t = this.t; t !== void 0; t = t.x) t.t.N();
			} finally {
				cn();
			}
		}
	}
});
function L(e, t) {
	return new I(e, t);
}
function tr(e) {
	for (var t = e.s; t !== void 0; t = t.n) if (t.S.i !== t.i || !t.S.h() || t.S.i !== t.i) return !0;
	return !1;
}
function nr(e) {
	for (var t = e.s; t !== void 0; t = t.n) {
		var n = t.S.n;
		if (n !== void 0 && (t.r = n), t.S.n = t, t.i = -1, t.n === void 0) {
			e.s = t;
			break;
		}
	}
}
function rr(e) {
	for (var t = e.s, n = void 0; t !== void 0;) {
		var r = t.p;
		t.i === -1 ? (t.S.U(t), r !== void 0 && (r.n = t.n), t.n !== void 0 && (t.n.p = r)) : n = t, t.S.n = t.r, t.r !== void 0 && (t.r = void 0), t = r;
	}
	e.s = n;
}
function ir(e, t) {
	I.call(this, void 0, t), this.x = e, this.s = void 0, this.g = _n - 1, this.f = 4;
}
ir.prototype = new I(), ir.prototype.h = function() {
	if (this.f &= -3, 1 & this.f) return !1;
	if ((36 & this.f) == 32 || (this.f &= -5, this.g === _n)) return !0;
	if (this.g = _n, this.f |= 1, this.i > 0 && !tr(this)) return this.f &= -2, !0;
	var e = P;
	try {
		nr(this), P = this;
		var t = this.x();
		(16 & this.f || this.v !== t || this.i === 0) && (this.v = t, this.f &= -17, this.i++);
	} catch (e) {
		this.v = e, this.f |= 16, this.i++;
	}
	return P = e, rr(this), this.f &= -2, !0;
}, ir.prototype.S = function(e) {
	if (this.t === void 0) {
		this.f |= 36;
		for (var t = this.s; t !== void 0; t = t.n) t.S.S(t);
	}
	I.prototype.S.call(this, e);
}, ir.prototype.U = function(e) {
	if (this.t !== void 0 && (I.prototype.U.call(this, e), this.t === void 0)) {
		this.f &= -33;
		for (var t = this.s; t !== void 0; t = t.n) t.S.U(t);
	}
}, ir.prototype.N = function() {
	if (!(2 & this.f)) {
		this.f |= 6;
		for (var e = this.t; e !== void 0; e = e.x) e.t.N();
	}
}, Object.defineProperty(ir.prototype, "value", { get: function() {
	if (1 & this.f) throw Error("Cycle detected");
	var e = er(this);
	if (this.h(), e !== void 0 && (e.i = this.i), 16 & this.f) throw this.v;
	return this.v;
} });
function ar(e, t) {
	return new ir(e, t);
}
function or(e) {
	var t = e.j;
	if (e.j = void 0, typeof t == "function") {
		F++;
		var n = P;
		P = void 0;
		try {
			t();
		} catch (t) {
			throw e.x = void 0, e.f &= -2, e.f |= 8, sr(e), t;
		} finally {
			P = n, cn();
		}
	}
}
function sr(e) {
	for (var t = e.s; t !== void 0; t = t.n) t.S.U(t);
	e.s = void 0, or(e);
}
function cr(e) {
	if (P !== this) throw Error("Out-of-order effect");
	rr(this), P = e, this.f &= -2;
	try {
		8 & this.f && sr(this);
	} finally {
		cn();
	}
}
function lr(e, t) {
	this.x = e, this.j = void 0, this.s = void 0, this.u = void 0, this.f = 32, this.name = t?.name, un && un.push(this);
}
lr.prototype.c = function() {
	var e = this.S();
	try {
		if (8 & this.f || this.x === void 0) return;
		var t = this.x();
		typeof t == "function" && (this.j = t);
	} finally {
		e();
	}
}, lr.prototype.S = function() {
	if (1 & this.f) throw Error("Cycle detected");
	this.f |= 1, this.f &= -9, or(this), nr(this), F++;
	var e = P;
	return P = this, cr.bind(this, e);
}, lr.prototype.N = function() {
	2 & this.f || (this.f |= 2, this.u = fn, fn = this);
}, lr.prototype.d = function() {
	this.x = void 0, this.f |= 8, 1 & this.f || sr(this);
}, lr.prototype.dispose = function() {
	this.d();
};
function ur(e, t) {
	var n = new lr(e, t);
	try {
		n.c();
	} catch (e) {
		throw n.d(), e;
	}
	var r = n.d.bind(n);
	return r[Symbol.dispose] = r, r;
}
// node_modules/@preact/signals/dist/signals.module.js
var dr, fr, pr, mr = typeof window < "u" && !!window.__PREACT_SIGNALS_DEVTOOLS__, hr = [], gr = [];
ur(function() {
	dr = this.N;
})();
function _r(t, n) {
	e[t] = n.bind(null, e[t] || function() {});
}
function ei(e) {
	if (pr) {
		var t = pr;
		pr = void 0, t();
	}
	pr = e && e.S();
}
function ti(e) {
	var t = this, r = e.data, i = R(r);
	i.name = "ReactiveDom", i.value = r;
	var a = dt(function() {
		for (var e = t, r = t.__v; r = r.__;) if (r.__c) {
			r.__c.__$f |= 4;
			break;
		}
		var a = ar(function() {
			var e = i.value.value;
			return e === 0 ? 0 : !0 === e ? "" : e || "";
		}), o = ar(function() {
			return !Array.isArray(a.value) && !n(a.value);
		}), s = ur(function() {
			if (this.N = ci, o.value) {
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
ti.displayName = "ReactiveTextNode", Object.defineProperties(I.prototype, {
	constructor: {
		configurable: !0,
		value: b(S, null).constructor
	},
	type: {
		configurable: !0,
		value: ti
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
}), _r("__b", function(e, t) {
	if (ei(), fr = void 0, typeof t.type == "string") {
		var n, r = t.props;
		for (var i in r) if (i !== "children") {
			var a = r[i];
			a instanceof I && (n || (t.__np = n = {}), n[i] = a, r[i] = a.peek());
		}
	}
	e(t);
}), _r("__r", function(e, t) {
	if (e(t), t.type !== S) {
		ei();
		var n, r = t.__c;
		r && (r.__$f &= -2, (n = r.__$u) === void 0 && (r.__$u = n = function(e, t) {
			var n;
			return ur(function() {
				n = this;
			}, { name: t }), n.c = e, n;
		}(function(e) {
			return function() {
				var t;
				mr && ((t = this.y) == null || t.call(this)), e.__$f |= 1, e.setState({});
			};
		}(r), typeof t.type == "function" ? t.type.displayName || t.type.name : ""))), fr = r, ei(n);
	}
}), _r("__e", function(e, t, n, r) {
	ei(), fr = void 0, e(t, n, r);
}), _r("diffed", function(e, t) {
	ei(), fr = void 0;
	var n;
	if (typeof t.type == "string" && (n = t.__e)) {
		var r = t.__np, i = t.props, a = n.U;
		if (a) for (var o in a) {
			var s = a[o];
			s === void 0 || r && o in r || (s.d(), a[o] = void 0);
		}
		if (r) for (var c in a || (a = {}, n.U = a), r) {
			var l = a[c], u = r[c];
			l === void 0 ? (l = ni(n, c, u, i), a[c] = l) : l.o(u, i);
		}
	}
	e(t);
});
function ni(e, t, n, r) {
	var i = t in e && e.ownerSVGElement === void 0, a = L(n);
	return {
		o: function(e, t) {
			a.value = e, r = t;
		},
		d: ur(function() {
			this.N = ci;
			var n = a.value.value;
			r[t] !== n && (r[t] = n, i ? e[t] = n : n != null && (!1 !== n || t[4] === "-") ? e.setAttribute(t, n) : e.removeAttribute(t));
		})
	};
}
_r("unmount", function(e, t) {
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
}), _r("__k", function(e) {
	return dn(e);
}), _r("__h", function(e, t, n, r) {
	r < 3 && (t.__$f |= 2), e(t, n, r);
}), C.prototype.shouldComponentUpdate = function(e, t) {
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
function R(e, t) {
	return dt(function() {
		return L(e, t);
	}, []);
}
var ri = typeof requestAnimationFrame > "u" ? setTimeout : function(e) {
	var t = function() {
		clearTimeout(n), cancelAnimationFrame(r), e();
	}, n = setTimeout(t, 35), r = requestAnimationFrame(t);
}, ii = function(e) {
	queueMicrotask(function() {
		queueMicrotask(e);
	});
};
function ai() {
	ln(function() {
		for (var e; e = hr.shift();) dr.call(e);
	});
}
function oi() {
	hr.push(this) === 1 && (e.requestAnimationFrame || ri)(ai);
}
function si() {
	ln(function() {
		for (var e; e = gr.shift();) dr.call(e);
	});
}
function ci() {
	gr.push(this) === 1 && (e.requestAnimationFrame || ii)(si);
}
function li(e, t) {
	var n = ut(e);
	n.current = e;
	var r = fr;
	N(function() {
		return ur(function() {
			if (this.N = oi, !(r && 8 & r.__$f)) return n.current();
		}, t);
	}, []);
}
// src/i18n/translate.ts
var z = L("en"), ui = [
	"ar",
	"fa",
	"he",
	"ur"
], di = [], fi = (e) => `⁨${e}⁩`;
function pi(e, t = {}) {
	let n = L({
		code: "en",
		texts: e
	});
	return di.push(async (r) => {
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
		}(typeof o == "object" ? mi(o, i, r) : String(o), r, i);
	};
}
function mi(e, t, { count: n = 0 }) {
	return e[new Intl.PluralRules(t).select(Number(n))] ?? e.other;
}
function hi(e, t) {
	for (let n of e) {
		let e = n.toLowerCase().split(/[-_]/)[0] ?? "";
		if (t.includes(e)) return e;
	}
	return "en";
}
async function gi(e, t) {
	let n = hi(e, t);
	try {
		await Promise.all(di.map((e) => e(n)));
	} catch {
		await Promise.all(di.map((e) => e("en")));
	}
	z.value = e.find((e) => e.toLowerCase().startsWith(n)) ?? n, document.documentElement.lang = z.value, document.documentElement.dir = ui.includes(n) ? "rtl" : "ltr";
}
// \0vite/preload-helper.js
var _i = (function() {
	let e = typeof document < "u" && document.createElement("link").relList;
	return e && e.supports && e.supports("modulepreload") ? "modulepreload" : "preload";
})(), ea = function(e, t) {
	return new URL(e, t).href;
}, ta = {}, na = {}, ra = function(e) {
	return e.pathname.endsWith(".css");
}, ia = function(e, t, n) {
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
}, B = function(e, t, n) {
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
			t = ea(t, n);
			let i = (r = t, import.meta.resolve ? new URL(import.meta.resolve(r)) : new URL(r, import.meta.url)), o = ra(i);
			return ia(ta, i.href, () => {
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
				let t = o ? e.styles : e.all, n = o ? na[i.href] : void 0;
				if (!n && t.has(i.href)) return;
				let r = document.createElement("link");
				if (r.rel = o ? "stylesheet" : _i, o || (r.as = "script"), r.crossOrigin = "", r.href = i.href, a && r.setAttribute("nonce", a), n && delete na[i.href], n?.isConnected ? n.replaceWith(r) : document.head.appendChild(r), o) return new Promise((e, t) => {
					let n = (a) => {
						r.removeEventListener("load", n), r.removeEventListener("error", n), a.type === "error" ? (na[i.href] = r, t(Error(`Unable to preload CSS for ${i}`))) : e(a);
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
}, aa = {
	ar: () => B(() => import("./customer-ar.js"), [], import.meta.url),
	de: () => B(() => import("./customer-de.js"), [], import.meta.url),
	es: () => B(() => import("./customer-es.js"), [], import.meta.url),
	fr: () => B(() => import("./customer-fr.js"), [], import.meta.url),
	it: () => B(() => import("./customer-it.js"), [], import.meta.url),
	ja: () => B(() => import("./customer-ja.js"), [], import.meta.url),
	nl: () => B(() => import("./customer-nl.js"), [], import.meta.url),
	pl: () => B(() => import("./customer-pl.js"), [], import.meta.url),
	pt: () => B(() => import("./customer-pt.js"), [], import.meta.url),
	tr: () => B(() => import("./customer-tr.js"), [], import.meta.url),
	zh: () => B(() => import("./customer-zh.js"), [], import.meta.url)
}, oa = ["en", ...Object.keys(aa)], sa = pi(pe, aa), ca = [
	"byte",
	"kilobyte",
	"megabyte",
	"gigabyte"
];
function la(e) {
	let t = e < 1e3 ? 0 : Math.min(3, Math.floor(Math.log2(e) / 10) || 1), n = e / 1024 ** t, r = t ? "short" : "long", i = {
		style: "unit",
		unit: ca[t] ?? "byte",
		unitDisplay: r,
		maximumFractionDigits: +(n < 10)
	};
	return new Intl.NumberFormat(z.value, i).format(n);
}
// src/i18n/errors.ts
var ua = {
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
}, da = ({ code: e, limit: t = 0 }) => sa(e && ua[e] || "refused.other", { size: la(t) }), fa = new Map();
function pa(e, t) {
	let n = `${z.value} ${e}`, r = fa.get(n);
	if (r) return r;
	let i = new Intl.DateTimeFormat(z.value, t);
	return fa.set(n, i), i;
}
function ma(e) {
	try {
		return new Intl.DisplayNames([z.value], { type: "language" }).of(e) ?? e;
	} catch {
		return e;
	}
}
var ha = (e) => pa("time", {
	hour: "numeric",
	minute: "2-digit"
}).format(new Date(e)), ga = (e) => pa("clock", {
	hour: "2-digit",
	minute: "2-digit",
	second: "2-digit"
}).format(new Date(e)), _a = (e) => pa("full", {
	dateStyle: "full",
	timeStyle: "short"
}).format(new Date(e));
function eo(e, t) {
	let n = (e) => new Date(e).setHours(12, 0, 0, 0);
	return Math.round((n(t) - n(e)) / 864e5);
}
function to(e) {
	let t = new Intl.RelativeTimeFormat(z.value, { numeric: "auto" }).format(e, "day");
	return t.charAt(0).toLocaleUpperCase(z.value) + t.slice(1);
}
function no(e, t = Date.now()) {
	let n = eo(e, t);
	if (n === 0 || n === 1) return to(-n);
	let r = new Date(e).getFullYear() === new Date(t).getFullYear(), i = {
		weekday: "long",
		day: "numeric",
		month: "long"
	};
	return pa(r ? "day" : "year", r ? i : {
		...i,
		year: "numeric"
	}).format(new Date(e));
}
function ro(e, t = Date.now()) {
	let n = new Date(e).getFullYear() === new Date(t).getFullYear(), r = {
		day: "numeric",
		month: "short"
	};
	return pa(n ? "short" : "shortYear", n ? r : {
		...r,
		year: "numeric"
	}).format(new Date(e));
}
function io(e, t = Date.now()) {
	let n = eo(t, e);
	return n === 0 ? ha(e) : Math.abs(n) === 1 ? `${to(n)} ${ha(e)}` : `${n > 0 && n < 7 ? pa("weekday", { weekday: "short" }).format(new Date(e)) : ro(e, t)} ${ha(e)}`;
}
function ao(e) {
	let t = Math.max(0, Math.floor(e)), n = (e) => String(e).padStart(2, "0"), [r, i, a] = [
		Math.floor(t / 3600),
		Math.floor(t / 60) % 60,
		t % 60
	];
	return r ? `${r}:${n(i)}:${n(a)}` : `${i}:${n(a)}`;
}
// src/i18n/staff/en.ts
var oo = {
	"event.queued": "In queue: {queue}",
	"event.offered": "Offered to {agent}",
	"event.offerEnded": "{agent} did not accept the offer",
	"event.assigned": "Assigned to {agent}",
	"event.concluded": "{agent} completed wrap-up",
	"event.transferred": "Transferred to {to}",
	"event.disposition": "Disposition: {code}",
	"event.note": "Note",
	"event.noteFrom": "Note from {name}",
	"talk.original": "Masked in the transcript. Visible to you until {time}.",
	"event.data": "Data: {data}",
	"event.idle": "The chat is inactive and will close soon",
	"event.stopped": "Conversation completed",
	"event.toColleagues": "Internal note from {name}",
	"event.toSupervisors": "{name} to supervisors",
	"event.toOne": "{name} to {only}",
	"event.identified": "Linked to a contact (unverified)",
	"event.identifiedVerified": "Linked to a contact (verified)",
	"event.relinked": "Linked to another contact",
	"event.invited.consult": "{from} asked {to} for a consult",
	"event.invited.conference": "{from} invited {to} to a conference",
	"event.invitationDeclined": "{name} declined the invitation",
	"event.invitationTimedOut": "The invitation to {name} expired",
	"event.invitationUnavailable": "{name} is unavailable for the invitation",
	"event.invitationCancelled": "The invitation to {name} was canceled",
	"event.consultBegan": "{name} joined as a consultant, hidden from the customer",
	"event.consultEnded": "The consult with {name} ended",
	"event.warmTransfer": "Warm transfer to {name}",
	"event.taken": "{name} took the conversation",
	"event.parked": "Parked until {due}",
	"event.parkedToClose": "Parked; closes on {due}",
	"event.unparked": "Resumed",
	"event.unparked.message": "No longer parked: the customer wrote",
	"event.unparked.due": "No longer parked: it is due, or a reply failed",
	"event.tags": "Tags: {changes}",
	"event.contactTags": "Contact tags: {changes}",
	"event.followedUp": "Followed up in a later conversation",
	"event.followUpDismissed": "{name} dismissed the follow-up",
	"event.missedFirstReply": "The deadline for the first reply was missed",
	"event.missedNextReply": "The deadline for the next reply was missed",
	"workbin.own": "My workbin",
	"workbin.personal": "{name}'s workbin",
	"tags.find": "Find a tag",
	"tags.remove": "Remove tag {tag}",
	"form.cancel": "Cancel",
	"form.close": "Close",
	"deferred.closed": "Asked to leave a message: outside opening hours",
	"deferred.unstaffed": "Asked to leave a message: no agent was signed in",
	"deferred.full": "Asked to leave a message: the queue was full",
	"deferred.slow": "Asked to leave a message: the wait was long",
	"customer.visitor": "Visitor {code}",
	"role.customer": "Customer",
	"role.agent": "Agent",
	"role.supervisor": "Supervisor",
	"role.bot": "Bot",
	"role.flow": "Automated message",
	"role.system": "System",
	"role.integration": "Integration",
	"page.all": "Pages",
	"page.desk": "Desk",
	"page.watch": "Monitor",
	"page.responses": "Responses",
	"page.history": "History",
	"page.reports": "Reports",
	"page.admin": "Admin",
	"self.menu": "{name}: sign out",
	"self.signOut": "Sign out",
	"password.change": "Change password",
	"password.choose": "Choose a password",
	"password.temporary": "Your password is temporary. Choose your own to continue.",
	"password.current": "Current password",
	"password.new": "New password",
	"password.hint": "at least {length} characters",
	"password.again": "Repeat the new password",
	"password.save": "Save password",
	"password.done": "Your password has been changed. Your other devices and tabs are signed out.",
	"password.short": "The new password must have at least {length} characters.",
	"password.differs": "The two entries of the new password differ.",
	"password.same": "The new password must differ from the current one.",
	"password.wrong": "The current password is incorrect.",
	"password.none": "You sign in with your company account. Change your password there.",
	"status.keys": "Shortcuts:",
	"status.current": "Updated {time}",
	"status.lost": "Offline. Last updated {time}",
	"status.away": "Offline. Reconnecting…",
	"choose.none": "No matches",
	"signIn.title": "Sign in to Holdfast",
	"signIn.name": "Name",
	"signIn.password": "Password",
	"signIn.go": "Sign in",
	"signIn.silent": "The server is not responding. Try again in a moment.",
	"refused.offerOver": "The offer expired or was accepted by another agent.",
	"refused.notAssigned": "This conversation is not assigned to you. Accept or join it first.",
	"refused.signedOut": "You were signed out. Sign in again to continue your conversations.",
	"refused.signIn": "Incorrect name or password.",
	"refused.attempts": "Too many attempts. Try again in a minute.",
	"refused.state": "This action is not possible in your current status.",
	"refused.target": "This queue or agent no longer exists. Choose another.",
	"refused.disposition": "This disposition no longer exists. Choose another.",
	"refused.notAllowed": "You do not have permission to do this.",
	"refused.atCapacity": "You do not have enough free capacity. Complete or park a conversation first.",
	"refused.alreadyAssigned": "Another agent has already taken this conversation.",
	"refused.alreadyInvited": "This colleague or queue is already invited or taking part.",
	"refused.noConsult": "This invitation or consult has already ended.",
	"refused.notAsync": "Conversations of this service cannot be parked.",
	"refused.unreadMessages": "Not parked: the customer has just written. Read the new message first.",
	"refused.noTag": "This tag no longer exists. Choose another.",
	"refused.noContact": "This contact does not exist or belongs to another unit.",
	"refused.sameContact": "These are already the same contact.",
	"refused.notMerged": "These contacts are no longer merged.",
	"refused.versionConflict": "The contact was changed in the meantime. Save again to apply your changes to the new version.",
	"refused.replyWindowClosed": "The reply window is closed. Send a template, or wait until the customer writes.",
	"refused.optedOut": "The customer has opted out of messages on this channel.",
	"refused.noChannel": "This channel is no longer configured.",
	"refused.noTemplate": "This template is no longer configured.",
	"refused.noMessage": "This message is no longer available.",
	"refused.notFailed": "This message has already been sent again.",
	"refused.alreadySent": "A message to a channel cannot be retracted.",
	"refused.retractExpired": "It is too late to retract this message.",
	"refused.noIdentifier": "This visitor cannot be blocked, because they gave no email address, phone number or customer number.",
	"refused.onHold": "A legal hold protects this data. An admin must release it first.",
	"refused.erased": "This conversation was erased.",
	"refused.levelTooLow": "This feature is not enabled on the server."
}, so = ["en", "de"], V = pi(oo, { de: () => B(() => import("./staff-de.js"), [], import.meta.url) });
// src/i18n/names.ts
function H(e, t = e) {
	if (t && t !== e) return t;
	let n = e.replaceAll("_", " ").trim();
	return n.charAt(0).toLocaleUpperCase() + n.slice(1);
}
var co = (e) => e.replace(/`([^`]*)`/g, "“$1”"), lo = import.meta.url, U = new URL("..", lo);
function W() {
	return Array.from(crypto.getRandomValues(new Uint8Array(16)), (e) => e.toString(16).padStart(2, "0")).join("");
}
var uo = (e) => 20 + Math.random() * Math.min(4e3, 100 * 2 ** e), fo = (e) => new Promise((t) => setTimeout(t, e)), G = {
	skew: 0,
	sync(e) {
		let t = Date.parse(e ?? "") + 500 - Date.now();
		Number.isNaN(t) || (G.skew = Math.abs(t) > 2e3 ? t : 0);
	},
	now() {
		return Date.now() + G.skew;
	},
	secondsUntil(e) {
		return Math.max(0, Math.ceil((Date.parse(e) - G.now()) / 1e3));
	}
}, po = (e) => e === 0 || e === 429 || e >= 500, K = class extends Error {
	constructor(e, t, n) {
		let r = t?.detail || t?.title;
		super(r || (e ? `the server returned HTTP ${e}` : "the server cannot be reached")), this.status = e, this.details = t ?? {}, this.code = t?.code, this.retryAfterMs = Number(n) > 0 ? Number(n) * 1e3 : 0;
	}
	get retryable() {
		return po(this.status);
	}
};
function mo(e, { path: t = {}, query: n = {} }) {
	let r = new URL(`.${e.replace(/\{(\w+)\}/g, (e, n) => encodeURIComponent(t[n] ?? ""))}`, U);
	return r.search = Object.entries(n).filter(([, e]) => (e ?? "") !== "").map((e) => e.map((e) => encodeURIComponent(e ?? "")).join("=")).join("&"), r;
}
async function ho(e, t = {}) {
	let { token: n, body: r, header: i, timeoutMs: a = 1e4 } = t, [o, s = ""] = e.split(" "), c, l;
	try {
		c = await fetch(mo(s, t), {
			method: o,
			headers: {
				...r === void 0 ? {} : { "Content-Type": "application/json" },
				...n ? { Authorization: `Bearer ${n}` } : {},
				...i
			},
			body: t.file ?? JSON.stringify(r),
			signal: AbortSignal.timeout(a)
		}), l = await c.text();
	} catch {
		throw new K(0);
	}
	G.sync(c.headers.get("Date"));
	let u = function(e) {
		try {
			return e ? JSON.parse(e) : null;
		} catch {
			return null;
		}
	}(l);
	if (c.ok) return u;
	throw new K(c.status, u, c.headers.get("Retry-After"));
}
async function go(e, t = () => {}) {
	for (let n = 0;; n += 1) try {
		return await e();
	} catch (e) {
		if (!(e instanceof K) || !e.retryable) throw e;
		t(e), await fo(Math.max(e.retryAfterMs, uo(n)));
	}
}
// src/transport/watchdog.ts
var _o = 200, es = 4e3, ts = 4, ns = 4, rs = 5e3, is = class {
	constructor(e) {
		this.responseTime = 0, this.backoff = 1, this.refilledAt = 0, this.silentSince = 0, this.unanswered = 0, this.timedWrite = null, this.probe = null, this.jitter = 1 + e / 4;
	}
	get delay() {
		return Math.min(es, Math.max(_o, ts * this.responseTime) * this.backoff) * this.jitter;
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
		return t < this.dueAt(e) ? null : n ? (n.nextAt = t + r, n.tries += 1, this.backoff *= 2, n.tries > ns ? "lost" : this.spend(t) ? "second" : null) : (this.probe = {
			sentAt: t,
			nextAt: t + r,
			tries: 0
		}, "ping");
	}
	spend(e) {
		let t = Math.max(this.refilledAt, e);
		return t - e > 3 * rs ? !1 : (this.refilledAt = t + rs, !0);
	}
	measure(e, t) {
		e !== null && (this.responseTime += (Math.min(es, t - e) - this.responseTime) / 4);
	}
}, as = {
	visible: 1500,
	hidden: 25e3
}, os = {
	after: 15e3,
	longest: 3e3
}, ss = class {
	constructor(e) {
		this.lastReceivedAt = 0, this.watchdog = new is(Math.random()), this.socket = null, this.second = null, this.opened = !1, this.stopped = !1, this.attempt = 0, this.lastActiveAt = Date.now(), this.retryTimer = null, this.wake = () => {
			document.visibilityState === "visible" && this.probe();
		}, this.options = e;
	}
	start() {
		window.addEventListener("online", this.wake), document.addEventListener("visibilitychange", this.wake), this.connect();
	}
	stop() {
		window.removeEventListener("online", this.wake), document.removeEventListener("visibilitychange", this.wake), this.retryTimer && clearTimeout(this.retryTimer), this.stopped = !0, this.closeSocket();
	}
	get open() {
		return this.socket?.readyState === WebSocket.OPEN && this.opened;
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
	get pingAfter() {
		return document.hidden ? as.hidden : this.options.pingAfterMs ?? as.visible;
	}
	schedule() {
		clearTimeout(this.timer), this.opened && (this.timer = setTimeout(() => this.check(this.pingAfter), this.watchdog.dueAt(this.pingAfter) - performance.now()));
	}
	check(e) {
		let t = this.watchdog.poll(e, performance.now());
		t === "ping" && this.send({ op: "ping" }), t === "lost" && this.drop(), t === "second" && (this.closeSecond(), this.second = this.createSocket()), this.schedule();
	}
	createSocket() {
		let e = performance.now(), t = new URL(this.options.path(), U);
		t.protocol = t.protocol.replace("http", "ws");
		let { token: n } = this.options, r = new WebSocket(t, ["holdfast.v1", `bearer.${typeof n == "string" ? n : n()}`]);
		return r.onopen = () => this.onOpen(r, e), r;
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
		this.socket === e && (this.options.busy() && Date.now() < t ? setTimeout(() => this.migrate(e, t), 20) : (this.closeSocket(), this.options.onDisconnect(), this.connect()));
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
		return this.attempt === 1 && Date.now() - this.lastActiveAt > os.after ? Math.random() * os.longest : 0;
	}
	async drop(e) {
		let t = this.opened, n = t && this.options.busy() && this.watchdog.spend(performance.now());
		if (this.closeSocket(), t && this.options.onDisconnect(), e === 4001 || e === 4002) return this.stop(), this.options.onEnd(e);
		this.attempt += 1, !await (this.options.onLost?.(this.attempt) ?? !0) || this.stopped || this.socket || this.retryTimer || (n ? this.connect() : this.retryTimer = setTimeout(() => this.connect(), uo(this.attempt) + this.idleDelay()));
	}
}, cs = 3e3, ls = (e) => `${e.seq} ${e.at} ${e.type}`, us = 0;
function ds() {
	return us = Math.max(us + 1, Date.now() * 1e3);
}
var fs = class {
	constructor(e) {
		this.seq = 0, this.live = !1, this.inFlight = null, this.fingerprints = new Map(), this.unverified = !1, this.verifyFailed = !1, this.options = e;
		let { name: t, store: n } = e;
		this.knownSeq = n.get(`${t}.seq`) ?? 0;
		let r = n.keys(`${t}.out.`).map((e) => n.get(e));
		this.outbox = r.filter((e) => e !== null).sort((e, t) => e.n - t.n);
	}
	get from() {
		return this.verifyFailed ? this.seq : Math.max(0, this.seq - 1);
	}
	resume() {
		let { from: e } = this;
		return this.unverified = this.seq > 0 && !this.verifyFailed, this.verifyFailed = !1, e;
	}
	matchesHistory(e) {
		return e.seq > this.seq ? !this.unverified : (e.seq === this.seq && (this.unverified = !1), this.fingerprints.get(e.seq) === ls(e));
	}
	accept(e) {
		if (e.seq <= this.seq) return;
		this.seq = e.seq, this.fingerprints.set(e.seq, ls(e)), this.seq > this.knownSeq && (this.knownSeq = this.seq, this.options.store.set(`${this.options.name}.seq`, this.knownSeq));
		let t = this.outbox.find((t) => t.seq === e.seq || e.id && t.frame.id === e.id);
		this.options.onEvent(e), t && this.remove(t);
	}
	post(e) {
		let t = {
			...e,
			id: e.id ?? W()
		};
		(e.op === "send" || e.op === "notice") && (t.after = this.knownSeq);
		let n = {
			n: ds(),
			at: new Date().toISOString(),
			frame: t,
			state: "sending"
		};
		return this.outbox.push(n), this.persist(n), this.changed(), this.live || this.options.onOffline?.(), t.id;
	}
	connected() {
		this.live = !0, clearTimeout(this.verifyTimer), this.verifyTimer = setTimeout(() => {
			this.unverified && (this.verifyFailed = !0, this.options.onUnverified());
		}, cs), this.sendNext();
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
		po(n) || r === "unknown" ? setTimeout(() => this.sendNext(), Math.max(i, 500 + Math.random() * 500)) : (a.state = "refused", a.refusal = e, a.frame.text ? this.persist(a) : this.unpersist(a), this.changed());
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
		this.disconnected(), clearTimeout(this.verifyTimer);
		for (let n of t.keys(`${e}.`)) t.remove(n);
	}
	sendNext() {
		if (!this.live || this.inFlight) return;
		let e = this.outbox.find((e) => e.state === "sending");
		e && (this.inFlight = e.frame.id, e.tried || (e.tried = !0, this.persist(e)), this.options.transmit(e.frame));
	}
	clearInFlight(e) {
		this.inFlight === e && (this.inFlight = null);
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
function ps(e, t) {
	if (t.event && !e.matchesHistory(t.event)) e.rewind();
	else if (t.event) e.accept(t.event);
	else if (t.ack) e.acknowledge(t.ack);
	else if (t.refused) e.reject(t.refused);
	else return !1;
	return !0;
}
// src/transport/store.ts
function ms() {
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
var hs = class {
	constructor(e, t) {
		this.prefix = t;
		let n;
		try {
			(n = window[e]).getItem("probe");
		} catch {
			n = ms();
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
}, q = new hs("sessionStorage", "holdfast.desk."), gs = new hs("localStorage", "holdfast."), J = L(q.get("me")), _s = ar(() => J.value?.roles?.includes("supervisor") ?? J.value !== null), ec = ar(() => J.value?.roles?.includes("admin") ?? !1), tc = L(), nc = (e, t) => ho(e, {
	token: J.peek()?.token,
	...t
}), Y = nc, rc = ((e, t) => go(() => nc(e, t)));
function ic() {
	let e = gs.get("device") ?? `desk-${W().slice(0, 8)}`;
	return gs.set("device", e), e;
}
var ac = L(null);
async function oc(e, t) {
	let n = await Y("POST /v1/sign-in", { body: {
		agent: e,
		password: t,
		device: ic()
	} });
	n.must_change_password ? ac.value = {
		agent: n.agent,
		token: n.token,
		password: t
	} : uc(n);
}
var sc = {
	done: 0,
	pending: null
};
async function cc(e, t, n) {
	let r = Y("POST /v1/agents/me/password", {
		token: e,
		body: {
			current: t,
			new: n
		}
	}).then((e) => {
		sc.done += 1, uc(e), ac.value = null;
	});
	sc.pending = r.catch(() => {}).then(() => sc.pending = null), await r;
}
function lc({ token: e, agent: t, nick: n, roles: r, expires_at: i }) {
	let a = JSON.parse(JSON.stringify({
		token: e,
		agent: t,
		nick: n,
		roles: r,
		expires_at: i
	}));
	return q.set("me", a), a;
}
function uc(e) {
	let t = lc(e);
	tc.value = void 0, J.value = t;
}
function dc(e) {
	q.remove("me"), tc.value = e, J.value = null;
}
var fc = "sign_out_unconfirmed", pc = 6;
async function mc() {
	let { value: e } = J;
	if (dc(), gs.set("signedOut", !0), e) {
		for (let t = 0; t < pc && !J.peek(); t += 1) try {
			await Y("POST /v1/sign-out", {
				token: e.token,
				body: {}
			});
			return;
		} catch (e) {
			if (e instanceof K && e.status === 401) return;
			await fo(uo(t));
		}
		J.peek() || (tc.value = fc);
	}
}
// src/staff/choices.ts
var X = L(null);
async function hc() {
	try {
		X.value = await Y("GET /v1/choices", {});
	} catch (e) {
		e instanceof K && e.status === 404 && (X.value = null);
	}
	return X.value !== null;
}
var gc = (e) => H(e, X.value?.queues.find((t) => t.queue === e)?.title), _c = (e) => H(e, X.value?.services.find((t) => t.service === e)?.title), el = (e) => X.value?.agents.find((t) => t.agent === e)?.nick || e, tl = (e) => H(e), nl = (e) => X.value?.services.find((t) => t.service === e), rl = () => X.value?.contacts === !0, il = () => X.value?.redact_fields === !0, al = (e) => X.value?.channels?.find((t) => t.channel === e), ol = new Map([["sms", "SMS"], ["whatsapp", "WhatsApp"]]);
function sl(e) {
	let t = al(e)?.title;
	return H(e, t && t !== e ? t : ol.get(e));
}
var cl = (e, t) => H(e, nl(t)?.steps?.find((t) => t.step === e)?.title), ll = (e) => H(e, X.value?.tags?.find((t) => t.tag === e)?.title), ul = (e) => (X.value?.tags ?? []).filter(({ units: t }) => !e || t.includes(e)).map(({ tag: e }) => e), dl = (e = {}) => Object.entries(e).map(([e, t]) => `${H(e)} ${t}`).join(", "), fl = L([]);
function pl(e) {
	let t = e.match(/^agent:(.*)/)?.[1];
	return t === void 0 ? H(e, fl.value.find((t) => t.workbin === e)?.title) : t === J.value?.agent ? V("workbin.own") : V("workbin.personal", { name: el(t) });
}
var ml = (e) => e.async || e.leave_message, hl = Symbol.for("pv"), gl = 0;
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
		constructor: hl,
		__v: --gl,
		__i: -1,
		__u: 0
	};
	return (a || o) && (u.__source = a, u.__self = o), e.vnode && e.vnode(u), u;
}
// src/ui/logo.ts
var _l = "M12 2.5v10M12 8.5c3.2 0 4.7-2 4.7-5M12 6.5c-2.7 0-4-1.5-4-3.5M12 12.5c0 4.5-6 3-7 8M12 12.5c0 4.5 6 3 7 8M12 12.5v8M3 20.5h18", Q = (e) => ({ size: t, mirror: n, class: r }) => Z("svg", {
	class: `icon ${t ?? ""} ${n ? "turn" : ""} ${r ?? ""}`,
	viewBox: "0 0 16 16",
	"aria-hidden": "true",
	children: e()
}), eu = Q(() => Z("path", {
	d: _l,
	transform: "scale(0.667)",
	"stroke-width": "1.7"
})), tu = Q(() => Z(S, { children: [Z("rect", {
	x: "2",
	y: "2.5",
	width: "12",
	height: "11",
	rx: "2"
}), Z("path", { d: "M6 2.5v11M8.5 6h3M8.5 9h3" })] })), nu = Q(() => Z(S, { children: [Z("path", { d: "M3 12.5a6.2 6.2 0 1 1 10 0" }), Z("path", { d: "M8 9.5 10.3 6M8 9.5h0" })] })), ru = Q(() => Z(S, { children: [Z("path", { d: "M2.5 8a5.6 5.6 0 1 0 1.9-4.2L2.5 5.5" }), Z("path", { d: "M2.5 2.5v3h3M8 5v3.2l2 1.3" })] })), iu = Q(() => Z("path", { d: "M2.5 2.5v11h11M6 11V8M9 11V4.5M12 11V6.5" })), au = Q(() => Z(S, { children: [
	Z("path", { d: "M2 5h6M11.6 5H14M2 11h2.2M7.8 11H14" }),
	Z("circle", {
		cx: "9.8",
		cy: "5",
		r: "1.8"
	}),
	Z("circle", {
		cx: "6",
		cy: "11",
		r: "1.8"
	})
] })), ou = Q(() => Z("path", { d: "M4.5 6.3 8 9.8l3.5-3.5" })), su = Q(() => Z(S, { children: [Z("circle", {
	cx: "7",
	cy: "7",
	r: "4.5"
}), Z("path", { d: "M10.4 10.4 14 14" })] })), cu = Q(() => Z(S, { children: [Z("path", { d: "M2.4 13.6l.8-2.8a5.9 5.9 0 1 1 2.2 2.1z" }), Z("path", { d: "M6 6c0 2.3 1.7 4 4 4" })] })), lu = Q(() => Z(S, { children: [Z("path", { d: "M3.5 3h9A1.5 1.5 0 0 1 14 4.5v5a1.5 1.5 0 0 1-1.5 1.5H7.5L4.5 13.5V11h-1A1.5 1.5 0 0 1 2 9.5v-5A1.5 1.5 0 0 1 3.5 3z" }), Z("path", { d: "M5.3 7h0M8 7h0M10.7 7h0" })] })), uu = Q(() => Z(S, { children: [Z("rect", {
	x: "2",
	y: "3",
	width: "12",
	height: "10",
	rx: "2"
}), Z("path", { d: "M2 6.3h12" })] })), du = Q(() => Z(S, { children: [Z("path", { d: "M14 2.5 2 7.2l4.3 1.9L8.5 13.5z" }), Z("path", { d: "M14 2.5 6.3 9.1" })] })), fu = Q(() => Z(S, { children: [
	Z("rect", {
		x: "2.5",
		y: "2.5",
		width: "11",
		height: "11",
		rx: "3"
	}),
	Z("circle", {
		cx: "8",
		cy: "8",
		r: "2.4"
	}),
	Z("path", { d: "M11.2 4.8h0" })
] })), pu = Q(() => Z(S, { children: [Z("rect", {
	x: "2",
	y: "3.5",
	width: "12",
	height: "9",
	rx: "1.5"
}), Z("path", { d: "M2.5 4.5 8 8.7l5.5-4.2" })] })), mu = Q(() => Z(S, { children: [Z("circle", {
	cx: "8",
	cy: "3.4",
	r: "1.4"
}), Z("path", { d: "M8 4.8V14M5.5 7.2h5M2.8 9.3c0 2.8 2.3 4.7 5.2 4.7s5.2-1.9 5.2-4.7" })] })), hu = Q(() => Z(S, { children: [
	Z("path", { d: "M3 10V8a5 5 0 0 1 10 0v2" }),
	Z("rect", {
		x: "2",
		y: "9.3",
		width: "2.6",
		height: "4",
		rx: "1"
	}),
	Z("rect", {
		x: "11.4",
		y: "9.3",
		width: "2.6",
		height: "4",
		rx: "1"
	})
] })), gu = Q(() => Z("path", { d: "M2.5 5.3h10.2M10 2.6l2.7 2.7L10 8M13.5 10.7H3.3M6 8l-2.7 2.7L6 13.4" })), _u = Q(() => Z("path", {
	d: "M3.5 8h0M8 8h0M12.5 8h0",
	"stroke-width": "2"
})), ed = Q(() => Z(S, { children: [Z("path", { d: "M8 1.8l5 1.8v4c0 3.2-2.1 5.4-5 6.6-2.9-1.2-5-3.4-5-6.6v-4z" }), Z("path", { d: "M5.8 8l1.6 1.6 3-3.4" })] })), td = Q(() => Z("path", { d: "M3.3 8.6l3 3 6.4-7.2" })), nd = Q(() => Z("path", { d: "M6.3 4.2A6.5 6.5 0 0 1 8 4c3.9 0 6.2 4 6.2 4a11 11 0 0 1-1.7 2.1M4 5.3A10.5 10.5 0 0 0 1.8 8S4.1 12 8 12c1 0 1.9-.3 2.7-.6M2.5 2.5l11 11" })), rd = Q(() => Z(S, { children: [Z("path", { d: "M1.8 8S4.1 4 8 4s6.2 4 6.2 4-2.3 4-6.2 4S1.8 8 1.8 8z" }), Z("circle", {
	cx: "8",
	cy: "8",
	r: "1.7"
})] })), id = Q(() => Z(S, { children: [Z("rect", {
	x: "2.5",
	y: "2.5",
	width: "8",
	height: "8",
	rx: "1.5"
}), Z("path", { d: "M13.5 6v6a1.5 1.5 0 0 1-1.5 1.5H6" })] })), ad = Q(() => Z("path", { d: "M1.3 8.6l3 3L10.5 4.4M7.6 10.9l.7.7L14.7 4.4" })), od = Q(() => Z(S, { children: [Z("circle", {
	cx: "8",
	cy: "8",
	r: "5.8"
}), Z("path", { d: "M8 4.8V8l2.2 1.4" })] })), sd = Q(() => Z("path", { d: "M2 6.5a9 9 0 0 1 3.2-2M8 3.8c2.3 0 4.4 1 6 2.7M4.6 9.3a5 5 0 0 1 2.6-1.4M8 12.3h0M2.5 2.5l11 11" })), cd = Q(() => Z("path", { d: "M6.3 4.5 9.8 8l-3.5 3.5" })), ld = Q(() => Z(S, { children: [Z("rect", {
	x: "2.5",
	y: "2.5",
	width: "11",
	height: "11",
	rx: "2.5"
}), Z("path", { d: "M9.3 5.3l-2.6 5.4" })] })), ud = Q(() => Z("path", { d: "M13 7.5 8 12.6a3 3 0 0 1-4.3-4.3l5.3-5.2a2 2 0 0 1 2.9 2.9L6.7 11a1 1 0 0 1-1.4-1.4L9.8 5" })), dd = Q(() => Z("path", { d: "M6 4h8M6 8h8M6 12h8M2.6 4h0M2.6 8h0M2.6 12h0" })), fd = Q(() => Z("path", { d: "M3 8h9.5M8.5 4l4 4-4 4" })), pd = Q(() => Z("path", {
	"stroke-dasharray": "2 2.2",
	d: "M8 1.8l5 1.8v4c0 3.2-2.1 5.4-5 6.6-2.9-1.2-5-3.4-5-6.6v-4z"
})), md = Q(() => Z(S, { children: [Z("circle", {
	cx: "6.5",
	cy: "5.5",
	r: "2.5"
}), Z("path", { d: "M2 13.5c0-2.7 2-4 4.5-4s4.5 1.3 4.5 4M13 4.5v4M11 6.5h4" })] })), hd = Q(() => Z("path", { d: "M8 3v10M3 8h10" })), gd = Q(() => Z(S, { children: [Z("rect", {
	x: "2.5",
	y: "3.5",
	width: "11",
	height: "10",
	rx: "2"
}), Z("path", { d: "M2.5 6.8h11M5.5 2v2.5M10.5 2v2.5" })] })), _d = Q(() => Z(S, { children: [Z("circle", {
	cx: "8",
	cy: "8",
	r: "5.8"
}), Z("path", { d: "M2.2 8h11.6M8 2.2c3.2 3.4 3.2 8.2 0 11.6M8 2.2c-3.2 3.4-3.2 8.2 0 11.6" })] })), ef = Q(() => Z("path", { d: "M8 2.5v7M5 6.8l3 3 3-3M3 13h10" })), tf = Q(() => Z("path", { d: "M4 4l8 8M12 4l-8 8" })), nf = Q(() => Z("path", { d: "M4 2.8h8A2.2 2.2 0 0 1 14.2 5v4.3a2.2 2.2 0 0 1-2.2 2.2H8.2L4.8 14v-2.5H4a2.2 2.2 0 0 1-2.2-2.2V5A2.2 2.2 0 0 1 4 2.8z" })), rf = Q(() => Z("path", { d: "M8 13V3.5M4 7.5l4-4 4 4" })), af = Q(() => Z(S, { children: [Z("rect", {
	x: "3",
	y: "5.5",
	width: "10",
	height: "7.5",
	rx: "2"
}), Z("path", { d: "M8 5.5V2.8M6 9.2h0M10 9.2h0" })] })), of = Q(() => Z("path", { d: "M4 2h5l3.5 3.5V14H4zM9 2v3.5h3.5" })), sf = Q(() => Z("path", { d: "M8 2.5 14.2 13H1.8zM8 6.5v3M8 11.2h0" })), cf = Q(() => Z("path", { d: "M4 11V7.5a4 4 0 0 1 8 0V11l1 1.5H3zM7 14.5h2" })), lf = Q(() => Z(S, { children: [Z("circle", {
	cx: "8",
	cy: "8",
	r: "6"
}), Z("path", { d: "M6.3 6.5a1.7 1.7 0 1 1 2.5 1.5c-.5.3-.8.6-.8 1.1M8 11.2h0" })] })), uf = Q(() => Z("path", { d: "M2.5 2.5h5.3l6 6-5.3 5.3-6-6zM5.5 5.5h0" })), df = Q(() => Z("path", { d: "M2.5 13.5l.7-3.2 7.8-7.8 2.5 2.5-7.8 7.8zM9.3 4.2l2.5 2.5" })), ff = Q(() => Z("path", { d: "M2 9l2-6h8l2 6v4H2zM2 9h3.5l1 1.7h3l1-1.7H14" })), pf = Q(() => Z("path", { d: "M6.5 3H3v10h10V9.5M9.5 2.5h4v4M13.5 2.5 7.5 8.5" })), mf = Q(() => Z(S, { children: [Z("circle", {
	cx: "8",
	cy: "5.5",
	r: "2.5"
}), Z("path", { d: "M3.5 13.5c0-2.7 2-4 4.5-4s4.5 1.3 4.5 4" })] })), hf = Q(() => Z("path", { d: "M6 3.5 2.5 7 6 10.5M2.5 7h7a4 4 0 0 1 4 4v1.5" })), gf = Q(() => Z(S, { children: [Z("circle", {
	cx: "8",
	cy: "8",
	r: "5.75"
}), Z("path", { d: "m4 4 8 8" })] }));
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
function _f({ label: e, hint: t, error: n, lines: r, choices: i, emptyLabel: a, id: o, class: s, ...c }) {
	let l = mt(), u = o ?? l, d = n ? `${u}-trouble` : void 0, f = {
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
function ep({ name: e, highlighted: t, icon: n, class: r }) {
	let i = [...(e ?? "").trim()][0]?.toLocaleUpperCase();
	return Z("span", {
		class: `face ${t ? "ours" : ""} ${r ?? ""}`,
		"aria-hidden": "true",
		children: n ? Z(n, {}) : i
	});
}
// src/staff/time.ts
var tp = 5e3, np = L(G.now()), rp = L(!0), ip = L(G.now());
function ap(e) {
	let t = Date.now(), n = () => {
		let n = e();
		rp.value = Date.now() - (n || t) < tp, n && (ip.value = n + G.skew), rp.value && (np.value = G.now());
	};
	n();
	let r = setInterval(n, 1e3);
	return () => clearInterval(r);
}
var op = (e) => Math.max(0, Math.floor((np.value - Date.parse(e)) / 1e3));
// src/conversation/events.ts
function sp(e) {
	return e.type === "message" ? e.text : e.type === "notice" && e.kind === "file" ? e.name : null;
}
function cp(e) {
	let t = new Map(e.map((e) => [e.seq, e]));
	for (let n of e) n.type === "message_deleted" && (t.delete(n.seq), t.set(n.of, {
		...n,
		seq: n.of,
		at: t.get(n.of)?.at ?? n.at
	}));
	return [...t.values()].sort((e, t) => e.seq - t.seq);
}
var lp = (e, t) => [...e].map((e, n) => !t[0] || t.some(({ start: e, end: t }) => n >= e && n < t) ? "*" : e).join(""), up = {
	url: !0,
	custom: !0,
	file: !0,
	nick: !1,
	read: !1
}, dp = ({ kind: e }) => up[e] ?? !0, fp = 4, pp = 24e4, mp = ho, hp = class {
	constructor(e, t, n = "") {
		this.uploads = L([]), this.limits = L(null), this.links = new Map(), this.current = null, this.isBusy = !1, this.through = n, this.session = e, this.token = t;
	}
	async loadLimits() {
		if (this.limits.value) return;
		let e = {
			token: this.token(),
			path: { session: this.session }
		};
		this.limits.value = await mp("GET /v1/sessions/{session}/files", e).catch(() => null);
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
		let r = mp("GET /v1/sessions/{session}/files/{seq}", {
			token: this.token(),
			path: {
				session: this.session,
				seq: e
			},
			query: { through: this.through }
		}).then((e) => ({
			...e,
			url: new URL(e.url.slice(1), U).href
		}));
		return r.catch(() => this.links.delete(e)), this.links.set(e, {
			link: r,
			until: Date.now() + pp
		}), r;
	}
	remove(e) {
		return mp("DELETE /v1/sessions/{session}/files/{seq}", {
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
				let n = await this.post(t), r = n?.code === "no_file_store" || e >= fp && !!n?.status;
				n && po(n.status ?? 0) && !r ? (this.update(t.id, (e) => ({
					...e,
					sent: 0
				})), await fo(Math.max(n.retry_ms ?? 0, uo(e))), e += 1) : (e = 0, n ? this.update(t.id, (e) => ({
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
			a.open("POST", new URL(`v1/sessions/${this.session}/${s}&id=${e}`, U)), a.setRequestHeader("Authorization", `Bearer ${this.token()}`), a.setRequestHeader("Content-Type", "application/octet-stream"), a.upload.onprogress = ({ loaded: t }) => this.update(e, (e) => ({
				...e,
				sent: t
			})), a.onloadend = () => {
				this.current = null;
				let { status: e, responseText: t } = a;
				i(e >= 200 && e < 300 ? null : {
					...gp(t),
					status: e
				});
			}, this.current = {
				id: e,
				request: a
			}, a.send(t);
		});
	}
};
function gp(e) {
	try {
		return JSON.parse(e);
	} catch {
		return {};
	}
}
// src/conversation/model.ts
var _p = 30, em = 8e3, tm = class {
	constructor(e) {
		this.events = L([]), this.parties = L(new Map()), this.outbox = L([]), this.typists = L(new Map()), this.answers = L(new Map()), this.originals = L(new Map()), this.read = L(0), this.mine = new Set(), this.eventList = [], this.partyMap = new Map(), this.answerMap = new Map(), this.readUpTo = 0, this.flushedAt = -30, this.typingTimers = new Map(), this.markedRead = 0;
		let { session: t, store: n, transmit: r, reconnect: i, probe: a } = e;
		this.options = e, this.session = t, this.files = e.token ? new hp(t, e.token, e.through) : null, this.thread = new fs({
			name: `session.${t}`,
			store: n,
			transmit: r,
			onEvent: (e) => this.apply(e),
			onOutbox: () => this.scheduleFlush(),
			onRewind: () => {
				this.clear(), i();
			},
			onUnverified: i,
			...a && { onOffline: a }
		}), this.outbox.value = [...this.thread.outbox];
	}
	receive(e) {
		return e.typing ? (this.setTyping(e.typing), !0) : ps(this.thread, e);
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
		}), em))), (r.size || this.typists.value.size) && (this.typists.value = r);
	}
	markRead() {
		let e = this.eventList.findLast((e) => sp(e) !== null && e.by !== void 0 && !this.mine.has(e.by));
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
		for (let e of this.typingTimers.values()) clearTimeout(e);
		this.thread.dispose();
	}
	redact({ of: e, ranges: t, field: n }) {
		this.eventList = this.eventList.map((r) => {
			if (r.seq !== e) return r;
			let { content: i, answer: a, ...o } = r, s = n === "text" ? r : o, c = n ?? "text";
			return this.answerMap = new Map([...this.answerMap].filter(([, e]) => e !== a)), {
				...s,
				[c]: s[c] && lp(s[c], t)
			};
		});
	}
	apply(e) {
		e.type === "message_redacted" && this.redact(e), e.type === "joined" && this.addParty(e.party), e.type === "notice" && this.applyNotice(e), sp(e) !== null && e.by !== void 0 && this.setTyping({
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
		e >= _p ? this.flush() : this.flushTimer = setTimeout(() => this.flush(), _p - e);
	}
	flush() {
		clearTimeout(this.flushTimer), this.flushTimer = void 0, this.flushedAt = performance.now(), ln(() => {
			this.parties.value = this.partyMap, this.read.value = this.readUpTo, this.answers.value = this.answerMap, this.events.value.length === this.eventList.length && this.eventList.length || (this.events.value = [...this.eventList]), this.outbox.value = this.thread.outbox.map((e) => ({ ...e }));
		});
	}
};
// src/staff/parts/Dialog.tsx
function nm({ label: e, class: t, onClose: n, children: r }) {
	let i = ut(null), a = ut(!0);
	return lt(() => {
		let { current: e } = i;
		return e?.showModal(), () => {
			a.current = !1, e?.close();
		};
	}, []), Z("dialog", {
		ref: i,
		class: t,
		"aria-label": e,
		onClose: () => a.current && n(),
		onClick: ({ target: e, currentTarget: t }) => {
			e === t && n();
		},
		children: r
	});
}
// src/staff/parts/FormDialog.tsx
function rm({ title: e, action: t, disabled: n, error: r, onSubmit: i, onClose: a, children: o }) {
	return Z(nm, {
		label: e,
		class: "form-dialog",
		onClose: a,
		children: Z("form", {
			onSubmit: (e) => {
				e.preventDefault(), n || i?.(new FormData(e.currentTarget));
			},
			children: [
				Z("h2", { children: e }),
				o,
				Z(im, { text: r }),
				Z("div", {
					class: "row actions",
					children: [Z($, {
						onClick: a,
						children: V(t ? "form.cancel" : "form.close")
					}), t && Z($, {
						type: "submit",
						primary: !0,
						disabled: n,
						children: t
					})]
				})
			]
		})
	});
}
var im = ({ text: e }) => e ? Z("p", {
	class: "error-line",
	role: "alert",
	children: e
}) : null;
function am({ onSelect: e, detail: t, status: n, children: r, ...i }) {
	return Z("label", {
		class: "option",
		children: [
			Z("input", {
				type: "radio",
				...i,
				onChange: e
			}),
			Z("span", {
				class: "grow",
				children: [Z("span", {
					class: "cut",
					dir: "auto",
					children: r
				}), t && Z("span", {
					class: "small-text soft",
					children: t
				})]
			}),
			n && Z("span", {
				class: "small-text soft",
				children: n
			})
		]
	});
}
// src/i18n/staff/errors.ts
var om = {
	offer_over: "refused.offerOver",
	not_assigned: "refused.notAssigned",
	not_in_session: "refused.notAssigned",
	not_signed_in: "refused.signedOut",
	token_missing: "refused.signedOut",
	token_bad: "refused.signedOut",
	token_expired: "refused.signedOut",
	sign_in_failed: "refused.signIn",
	too_many_attempts: "refused.attempts",
	agent_state: "refused.state",
	no_target: "refused.target",
	no_disposition: "refused.disposition",
	not_allowed: "refused.notAllowed",
	at_capacity: "refused.atCapacity",
	already_assigned: "refused.alreadyAssigned",
	already_invited: "refused.alreadyInvited",
	no_consult: "refused.noConsult",
	not_async: "refused.notAsync",
	unread_messages: "refused.unreadMessages",
	no_tag: "refused.noTag",
	no_contact: "refused.noContact",
	same_contact: "refused.sameContact",
	not_merged: "refused.notMerged",
	version_conflict: "refused.versionConflict",
	reply_window_closed: "refused.replyWindowClosed",
	opted_out: "refused.optedOut",
	no_channel: "refused.noChannel",
	no_template: "refused.noTemplate",
	no_message: "refused.noMessage",
	not_failed: "refused.notFailed",
	already_sent: "refused.alreadySent",
	retract_expired: "refused.retractExpired",
	no_identifier: "refused.noIdentifier",
	on_hold: "refused.onHold",
	session_erased: "refused.erased",
	level_too_low: "refused.levelTooLow"
};
function sm(e) {
	let t = e.code && om[e.code];
	return t ? V(t) : (e.code === "malformed_field" || e.code === "too_large") && e.field && e.field !== "text" && e.detail || da(e);
}
// src/staff/requests.ts
var cm = (e, t = sm) => e instanceof K ? t(e.details) : String(e), lm = class {
	constructor(e) {
		this.data = L(null), this.problem = L(null), this.generation = 0, this.read = e;
	}
	async load() {
		this.generation += 1;
		let { generation: e } = this;
		for (let t = 0; e === this.generation; t += 1) try {
			let t = await this.read();
			if (e !== this.generation) return;
			this.data.value = t, this.problem.value = null;
			return;
		} catch (n) {
			if (!(n instanceof K)) throw n;
			if (!n.retryable) {
				e === this.generation && (this.problem.value = n);
				return;
			}
			await fo(Math.max(n.retryAfterMs, uo(t)));
		}
	}
	cancel() {
		this.generation += 1;
	}
};
function um(e, t, n = null) {
	let r = dt(() => new lm(e), [t]);
	return N(() => (r.load(), () => r.cancel()), [r, n]), r;
}
function dm(e = sm) {
	let t = R(!1), n = R("");
	return {
		busy: t,
		error: n,
		run: async (r) => {
			if (t.peek()) return !1;
			t.value = !0, n.value = "";
			try {
				return await r(), !0;
			} catch (t) {
				return n.value = cm(t, e), !1;
			} finally {
				t.value = !1;
			}
		}
	};
}
// src/staff/customerName.ts
var fm = (e) => e && e !== "Customer" ? e : "", pm = (e, t) => fm(e) || V("customer.visitor", { code: t.slice(-4).toUpperCase() }), mm = 4, hm = 8;
function gm({ label: e, icon: t, worded: n, form: r, id: i, class: a, children: o }) {
	let s = mt(), c = i ?? `menu-${s}`, l = ut(null), u = (e) => {
		let t = l.current?.getBoundingClientRect();
		if (!t) return;
		let { offsetWidth: n, offsetHeight: r } = e, i = getComputedStyle(e).direction === "rtl" ? t.right - n : t.left, a = t.bottom + mm;
		e.style.left = `${Math.max(hm, Math.min(i, innerWidth - n - hm))}px`, e.style.top = `${a + r > innerHeight - hm ? Math.max(hm, t.top - mm - r) : a}px`;
	};
	return Z(S, { children: [Z("span", {
		ref: l,
		class: "opener",
		children: Z($, {
			small: !0,
			bare: !!n,
			popovertarget: c,
			...n ? {} : { iconLabel: e },
			title: e,
			class: a,
			children: [Z(t, { ...n ? {} : { size: "small" } }), n && Z("span", {
				class: "word",
				children: e
			})]
		})
	}), Z("div", {
		id: c,
		popover: "auto",
		role: "group",
		"aria-label": e,
		class: "menu",
		onToggle: (e) => {
			let t = e.currentTarget;
			t.matches(":popover-open") && (u(t), _m(t));
		},
		onClick: (e) => {
			!r && e.target.closest("button") && e.currentTarget.hidePopover();
		},
		onKeyDown: (e) => {
			if (r || !["ArrowDown", "ArrowUp"].includes(e.key)) return;
			let t = [...e.currentTarget.querySelectorAll("button")];
			t[(t.indexOf(document.activeElement) + (e.key === "ArrowDown" ? 1 : -1) + t.length) % t.length]?.focus(), e.preventDefault();
		},
		children: o
	})] });
}
function _m(e) {
	e.contains(document.activeElement) || e.querySelector("[autofocus], input, button")?.focus();
}
var eh = (e) => {
	let t = document.getElementById(e);
	t?.togglePopover() && _m(t);
}, th = 9e5;
function nh(e, { field: t, ranges: n }) {
	let r = (e, r = {}) => Object.fromEntries(Object.entries(r).map(([r, i]) => [r, `${e}.${r}` === t ? lp(i, n) : i]));
	if (e.type === "message" && t !== "text") {
		let { template: t, attributes: n, ...r } = e;
		return r;
	}
	return e.type === "joined" ? {
		...e,
		party: {
			...e.party,
			nick: lp(e.party.nick, n)
		}
	} : e.type === "data" ? {
		...e,
		set: r("data", e.set)
	} : e.type === "created" ? {
		...e,
		contact: r("contact", e.contact),
		data: r("data", e.data)
	} : e;
}
var rh = class extends tm {
	constructor(...e) {
		super(...e), this.originalTimers = new Map();
	}
	receive(e) {
		return e.original ? (this.showOriginal(e.original), e.typing && this.setTyping(e.typing), !0) : super.receive(e);
	}
	showRedaction(e) {
		let t = {
			...e,
			type: "message_redacted",
			seq: 0,
			at: "",
			audience: "staff"
		};
		this.redact(t), this.options.onEvent?.(t), this.events.value = [...this.eventList];
	}
	showStored(e) {
		let t = new Map(e.map((e) => [e.seq, e]));
		this.eventList = this.eventList.map((e) => t.get(e.seq) ?? e), this.showRedaction({
			of: 0,
			ranges: [],
			field: "nick"
		});
	}
	dispose() {
		for (let e of this.originalTimers.values()) clearTimeout(e);
		super.dispose();
	}
	redact(e) {
		super.redact(e), this.eventList = this.eventList.map((t) => t.seq === e.of ? nh(t, e) : t);
		for (let t of e.field === "nick" ? this.eventList : []) t.type === "joined" && this.addParty(t.party), t.type === "notice" && this.applyNotice(t);
		this.hideOriginal(e.of);
	}
	showOriginal(e) {
		let { seq: t, until: n } = e, r = Math.min(Date.parse(n) - Date.now(), th);
		r > 0 && (clearTimeout(this.originalTimers.get(t)), this.originals.value = new Map(this.originals.value).set(t, e), this.originalTimers.set(t, setTimeout(() => this.hideOriginal(t), r)));
	}
	hideOriginal(e) {
		let t = new Map(this.originals.value);
		t.delete(e) && (this.originals.value = t);
	}
}, ih = "system.deferred", ah = [
	"closed",
	"unstaffed",
	"full",
	"slow"
], oh = (e) => ah.find((t) => t === e[ih]), sh = (e) => oh(e) !== void 0;
function ch(e) {
	let t = oh(e);
	return t ? V(`deferred.${t}`) : null;
}
// src/i18n/fold.ts
var lh = {
	ı: "i",
	ß: "ss",
	ø: "o",
	ł: "l",
	đ: "d",
	æ: "ae",
	œ: "oe",
	ς: "σ"
}, uh = (e) => e.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase().replace(/[ıßøłđæœς]/g, (e) => lh[e] ?? e).trim(), dh = 8;
function fh(e) {
	return e.code === "wrong_password" ? V("password.wrong") : e.code === "no_password" ? V("password.none") : sm(e);
}
function ph() {
	let { busy: e, error: t, run: n } = dm(fh);
	return {
		busy: e,
		error: t,
		submit: async (e, r, i) => {
			let a = String(e.get("new") ?? "");
			if ([...a].length < dh) t.value = V("password.short", { length: dh });
			else if (a !== e.get("again")) t.value = V("password.differs");
			else if (a === r) t.value = V("password.same");
			else return n(() => cc(i, r, a));
			return !1;
		}
	};
}
var mh = ({ agent: e }) => Z(S, { children: [
	Z("input", {
		hidden: !0,
		readOnly: !0,
		name: "agent",
		autocomplete: "username",
		value: e
	}),
	Z(_f, {
		label: V("password.new"),
		hint: V("password.hint", { length: dh }),
		name: "new",
		type: "password",
		autocomplete: "new-password",
		required: !0
	}),
	Z(_f, {
		label: V("password.again"),
		name: "again",
		type: "password",
		autocomplete: "new-password",
		required: !0
	})
] });
function hh({ onClose: e }) {
	let { busy: t, error: n, submit: r } = ph(), i = R(!1), a = async (e) => {
		await r(e, String(e.get("current") ?? ""), J.peek()?.token ?? "") && (i.value = !0);
	};
	return Z(rm, {
		title: V("password.change"),
		action: i.value ? void 0 : V("password.save"),
		disabled: t.value,
		error: n.value,
		onSubmit: (e) => void a(e),
		onClose: e,
		children: i.value ? Z("p", {
			role: "status",
			children: V("password.done")
		}) : Z(S, { children: [Z(_f, {
			label: V("password.current"),
			name: "current",
			type: "password",
			autocomplete: "current-password",
			required: !0
		}), Z(mh, { agent: J.value?.agent ?? "" })] })
	}, i.value);
}
function gh({ signIn: { agent: e, token: t, password: n } }) {
	let { busy: r, error: i, submit: a } = ph(), o = ut(null);
	return N(() => o.current?.querySelector("[name=new]")?.focus(), []), Z("form", {
		ref: o,
		id: "sign-in",
		onSubmit: (e) => {
			e.preventDefault(), a(new FormData(e.currentTarget), n, t);
		},
		children: [
			Z("p", { children: V("password.temporary") }),
			Z(mh, { agent: e }),
			Z(im, { text: i.value }),
			Z($, {
				type: "submit",
				primary: !0,
				disabled: r.value,
				children: V("password.save")
			}),
			Z($, {
				onClick: () => ac.value = null,
				children: V("form.cancel")
			})
		]
	});
}
// src/staff/Frame.tsx
var _h = [
	{
		page: "",
		icon: tu,
		word: "page.desk"
	},
	{
		page: "watch",
		icon: nu,
		word: "page.watch",
		isShown: () => _s.value
	},
	{
		page: "history",
		icon: ru,
		word: "page.history"
	},
	{
		page: "reports",
		icon: iu,
		word: "page.reports"
	},
	{
		page: "responses",
		icon: ld,
		word: "page.responses",
		isShown: () => _s.value || ec.value
	},
	{
		page: "admin",
		icon: au,
		word: "page.admin",
		isShown: () => ec.value
	}
], eg = (e) => new URL(e || ".", U).href, tg = "holdfast-desk", ng = "holdfast-beside", rg = (e, t) => ({
	href: `${eg(t)}${t === "" ? "#" : ""}`,
	target: e === t ? void 0 : e === "" ? ng : t === "" ? tg : void 0
});
function ig({ page: e, socket: t, status: n, onKeys: r, class: i, children: a }) {
	return N(() => ap(() => t.lastReceivedAt), [t]), N(() => {
		e === "" && (window.name = tg);
	}, [e]), Z("div", {
		class: `staff ${i ?? ""}`,
		children: [
			Z("nav", {
				class: "rail",
				"aria-label": V("page.all"),
				children: [
					Z(eu, { class: "mark" }),
					_h.filter(({ isShown: e }) => e?.() ?? !0).map(({ page: t, icon: n, word: r }) => Z("a", {
						...rg(e, t),
						"aria-current": t === e ? "page" : void 0,
						children: [Z(n, { size: "large" }), Z("span", { children: V(r) })]
					}, t)),
					Z(og, {})
				]
			}),
			a,
			Z("footer", {
				class: `status ${rp.value ? "" : "lost"}`,
				children: [
					n,
					Z("span", { class: "grow" }),
					r && Z("button", {
						type: "button",
						class: "keys",
						onClick: r,
						children: [
							V("status.keys"),
							" ",
							Z("kbd", { children: "?" })
						]
					}),
					Z(ag, { state: t.state.value })
				]
			})
		]
	});
}
function ag({ state: e }) {
	let t = ga(ip.value);
	return Z(S, { children: [Z("span", {
		id: "line",
		"data-state": e,
		class: "row as-of",
		children: [Z("span", { class: `dot ${rp.value ? "on" : ""}` }), V(rp.value ? "status.current" : "status.lost", { time: t })]
	}), Z("span", {
		class: "unseen",
		role: "status",
		children: rp.value ? "" : V("status.away")
	})] });
}
function og() {
	let e = J.value?.nick ?? J.value?.agent ?? "", t = R(!1);
	return Z("div", {
		class: "self",
		children: [
			Z("button", {
				type: "button",
				popovertarget: "self",
				"aria-label": V("self.menu", { name: e }),
				title: e,
				children: Z(ep, {
					name: e,
					highlighted: !0
				})
			}),
			Z("div", {
				id: "self",
				popover: "auto",
				class: "menu",
				children: [
					Z("p", { children: Z("b", {
						dir: "auto",
						children: e
					}) }),
					Z($, {
						small: !0,
						popovertarget: "self",
						onClick: () => t.value = !0,
						children: V("password.change")
					}),
					Z($, {
						small: !0,
						onClick: () => void mc(),
						children: V("self.signOut")
					})
				]
			}),
			t.value && Z(hh, { onClose: () => t.value = !1 })
		]
	});
}
// src/staff/sso/popup.ts
var sg = "popup-", cg = 500, lg = () => window.parent !== window, ug = () => window.open("", "_blank", "popup,width=520,height=680");
function dg(e) {
	return new Promise((t) => {
		let n = (n) => {
			clearInterval(i), removeEventListener("message", r), e.close(), t(n);
		}, r = ({ source: t, origin: r, data: i }) => {
			t === e && r === location.origin && typeof i?.sso == "string" && n(new URLSearchParams(i.sso));
		}, i = setInterval(() => e.closed && n(null), cg);
		addEventListener("message", r);
	});
}
// src/staff/sso/flow.ts
var fg = 45e3, pg = 1e3, mg = () => Y("GET /v1/sign-in", { timeoutMs: fg });
async function hg(e) {
	let t = new Uint8Array(await crypto.subtle.digest("SHA-256", new TextEncoder().encode(e)));
	return btoa(String.fromCharCode(...t)).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}
async function gg(e) {
	if (!isSecureContext) return { reason: "insecure" };
	if (lg()) return _g(e);
	let t = await e_(e, W());
	return "reason" in t ? t : (q.set("sso", t.pending), location.assign(t.url), null);
}
async function _g(e) {
	let t = ug();
	if (!t) return { reason: "blocked" };
	let n = await e_(e, sg + W());
	if ("reason" in n) return t.close(), n;
	t.location.href = n.url.href;
	let r = await dg(t);
	return r ? n_(r, n.pending, uc) : { reason: "denied" };
}
async function e_(e, t) {
	let n = await mg().catch(() => null);
	if (!n) return { reason: "silent" };
	let r = n.providers.find((t) => t.provider === e);
	if (!r?.authorize || !/^https?:\/\/[^/]/.test(r.authorize)) return { reason: "unavailable" };
	let [i, a] = [W(), W() + W()], o = {
		provider: e,
		issuer: r.issuer,
		state: t,
		nonce: i,
		verifier: a,
		page: location.href
	}, s = new URL(r.authorize), c = {
		response_type: "code",
		client_id: r.client,
		redirect_uri: U.href,
		scope: r.scope,
		state: t,
		nonce: i,
		code_challenge: await hg(a),
		code_challenge_method: "S256",
		...gs.get("signedOut") ? { max_age: "0" } : {}
	};
	for (let [e, t] of Object.entries(c)) s.searchParams.set(e, t);
	return {
		url: s,
		pending: o
	};
}
async function t_() {
	let e = new URLSearchParams(location.search);
	if (function(e) {
		let t = window.opener;
		return !t || !e.get("state")?.startsWith("popup-") ? !1 : (t.postMessage({ sso: e.toString() }, location.origin), !0);
	}(e)) return;
	let t = q.get("sso");
	q.remove("sso"), history.replaceState(null, "", t?.page ?? U.href);
	let n = await n_(e, t, lc);
	n && q.set("ssoFailure", n), location.reload();
}
async function n_(e, t, n) {
	if (!t || t.state !== e.get("state")) return { reason: "stale" };
	let { provider: r, issuer: i, verifier: a, nonce: o } = t, [s, c] = [e.get("iss"), e.get("code")];
	if (s && i && s.replace(/\/+$/, "") !== i.replace(/\/+$/, "")) return { reason: "stale" };
	if (!c) return {
		reason: "denied",
		detail: [e.get("error"), e.get("error_description")].filter(Boolean).join(": ").slice(0, pg)
	};
	try {
		return n(await Y("POST /v1/sign-in", {
			body: {
				provider: r,
				code: c,
				verifier: a,
				nonce: o,
				redirect: U.href,
				device: ic()
			},
			timeoutMs: fg
		})), gs.remove("signedOut"), null;
	} catch (e) {
		return !(e instanceof K) || e.status === 0 ? { reason: "silent" } : e.code === "provider_away" ? { reason: "unavailable" } : {
			reason: e.code === "no_group" ? "noGroup" : "rejected",
			detail: co(e.message)
		};
	}
}
// src/staff/sso/i18n.ts
var r_ = {
	continue: "Continue with {title}",
	admins: "Administrator sign-in",
	or: "or use a password",
	finishing: "Signing you in…",
	insecure: "Single sign-on requires HTTPS. Open this page at its https:// address.",
	unavailable: "The identity provider is unavailable. Try again in a moment.",
	stale: "This sign-in has expired or was started in another tab. Please try again.",
	blocked: "The browser blocked the sign-in window. Allow pop-ups for this site and try again.",
	denied: "The identity provider did not sign you in.",
	noGroup: "Your account has no access to Holdfast.",
	rejected: "Sign-in failed.",
	silent: "The server is not responding. Try again in a moment.",
	unconfirmed: "The server did not confirm the sign-out. To be sure, sign in and out again."
}, i_ = {
	continue: "Weiter mit {title}",
	admins: "Anmeldung für Administratoren",
	or: "oder mit Passwort",
	finishing: "Sie werden angemeldet…",
	insecure: "Single Sign-on erfordert HTTPS. Öffnen Sie diese Seite über ihre https://-Adresse.",
	unavailable: "Der Identitätsanbieter ist nicht erreichbar. Versuchen Sie es gleich noch einmal.",
	stale: "Diese Anmeldung ist abgelaufen oder wurde in einem anderen Tab begonnen. Bitte versuchen Sie es erneut.",
	blocked: "Der Browser hat das Anmeldefenster blockiert. Erlauben Sie Pop-ups für diese Seite und versuchen Sie es erneut.",
	denied: "Der Identitätsanbieter hat Sie nicht angemeldet.",
	noGroup: "Ihr Konto hat keinen Zugriff auf Holdfast.",
	rejected: "Die Anmeldung ist fehlgeschlagen.",
	silent: "Der Server antwortet nicht. Versuchen Sie es gleich noch einmal.",
	unconfirmed: "Der Server hat die Abmeldung nicht bestätigt. Melden Sie sich zur Sicherheit noch einmal an und ab."
}, a_ = pi(r_, { de: async () => ({ default: i_ }) }), o_ = (e) => e && {
	text: a_(e.reason),
	detail: e.detail
};
function s_() {
	let e = ac.value;
	return Z("main", {
		class: "sign-in",
		children: Z("div", {
			class: "methods",
			children: [
				Z(eu, { class: "mark" }),
				Z("h1", { children: V(e ? "password.choose" : "signIn.title") }),
				e ? Z(gh, { signIn: e }) : Z(c_, {})
			]
		})
	});
}
function c_() {
	let { value: e } = R(function() {
		let e = new URLSearchParams(location.search);
		return e.has("state") && (e.has("code") || e.has("error"));
	}());
	return N(() => {
		e && t_();
	}, [e]), e ? Z("p", {
		role: "status",
		children: a_("finishing")
	}) : Z(l_, {});
}
function l_() {
	let e = R(gs.get("methods")), t = R(null);
	N(() => {
		t.value = o_(function() {
			let e = q.get("ssoFailure");
			return q.remove("ssoFailure"), e;
		}()), go(mg).then((t) => {
			gs.set("methods", t), e.value = t;
		}, () => e.value = null);
	}, [e, t]);
	let n = e.value?.providers ?? [], r = tc.value, i = r && (r === "sign_out_unconfirmed" ? a_("unconfirmed") : sm({ code: r })), a = Z(u_, {
		isMain: n.length === 0,
		onTrouble: (e) => t.value = { text: e }
	}), o = e.value?.passwords === "admins";
	return Z(S, { children: [
		Z("p", {
			class: "trouble",
			role: "alert",
			children: [t.value?.text ?? i, t.value?.detail && Z("small", {
				dir: "auto",
				children: t.value.detail
			})]
		}),
		n.map(({ provider: e, title: n }, r) => Z($, {
			primary: r === 0,
			onClick: async () => t.value = o_(await gg(e)),
			children: a_("continue", { title: n })
		}, e)),
		n.length > 0 && !o && Z("p", {
			class: "or soft",
			children: a_("or")
		}),
		o ? Z("details", { children: [Z("summary", {
			class: "soft",
			children: a_("admins")
		}), a] }) : a
	] });
}
function u_({ isMain: e, onTrouble: t }) {
	let n = R(!1), r = async (e) => {
		let r = new FormData(e), i = (e) => String(r.get(e) ?? "");
		n.value = !0;
		try {
			await oc(i("agent").trim(), i("password"));
		} catch (e) {
			t(!(e instanceof K) || e.status === 0 ? V("signIn.silent") : sm(e.details)), n.value = !1;
		}
	};
	return Z("form", {
		id: "sign-in",
		onSubmit: (e) => {
			e.preventDefault(), r(e.currentTarget);
		},
		children: [
			Z(_f, {
				label: V("signIn.name"),
				id: "agent",
				name: "agent",
				autocomplete: "username",
				autocapitalize: "none",
				spellcheck: !1,
				required: !0,
				autofocus: e
			}),
			Z(_f, {
				label: V("signIn.password"),
				id: "password",
				name: "password",
				type: "password",
				autocomplete: "current-password",
				required: !0
			}),
			Z($, {
				type: "submit",
				primary: e,
				disabled: n.value,
				children: V("signIn.go")
			})
		]
	});
}
// src/staff/socket.ts
var d_ = {
	before: 18e5,
	retry: 6e4
}, f_ = 1e3, p_ = 2 ** 31 - 1, m_ = class {
	constructor(e, t) {
		this.state = L("connecting"), this.models = L(new Map()), this.passwordChangesAtConnect = 0, this.passwordChangesAtAttempt = 0, this.resumedByServer = new Set(), this.unopened = new Set(), this.options = t, this.who = e, this.socket = this.createSocket();
	}
	createSocket() {
		return new ss({
			path: () => `v1/agents/me/ws?watches=${this.models.value.size - this.resumedByServer.size}`,
			token: () => (this.passwordChangesAtAttempt = sc.done, J.value?.token ?? this.who.token),
			onFrame: (e) => this.receive(e),
			onConnect: () => this.onConnect(),
			onDisconnect: () => {
				for (let e of this.models.value.values()) e.thread.disconnected();
				this.state.value = "reconnecting";
			},
			onEnd: () => this.end("token_expired"),
			onLost: (e) => this.isStillSignedIn(e),
			busy: () => [...this.models.value.values()].some((e) => e.thread.busy),
			pingAfterMs: f_
		});
	}
	start() {
		this.socket.start(), this.scheduleRenewal();
	}
	stop() {
		clearTimeout(this.renewTimer), this.socket.stop();
		for (let e of this.models.value.values()) e.thread.disconnected();
		this.state.value = "ended";
	}
	get lastReceivedAt() {
		return this.socket.lastReceivedAt;
	}
	send(e) {
		return this.socket.send(e);
	}
	probe() {
		this.socket.probe();
	}
	open(e, { serverStarts: t, serverResumes: n, ...r } = {}) {
		let i = this.models.value.get(e);
		if (i) return i;
		let a = new rh({
			session: e,
			store: this.options.store,
			isMe: (e) => e.agent === J.value?.agent,
			token: () => J.peek()?.token ?? "",
			transmit: (t) => void this.socket.send({
				...t,
				session: e
			}),
			reconnect: () => this.socket.reconnect(),
			probe: () => this.socket.probe(),
			...r
		});
		return this.models.value = new Map(this.models.value).set(e, a), n && this.resumedByServer.add(e), this.unopened.delete(e) && !t && !n && this.socket.send({
			op: "unwatch",
			session: e
		}), (t || n ? this.socket.open : this.socket.send({
			op: "watch",
			session: e,
			from: a.thread.resume()
		})) && a.thread.connected(), a;
	}
	adopt(e) {
		this.resumedByServer.delete(e);
	}
	rewatch(e) {
		let t = this.models.value.get(e);
		t && this.socket.send({
			op: "watch",
			session: e,
			from: t.thread.resume()
		}) && t.thread.connected();
	}
	close(e) {
		let t = this.models.value.get(e);
		if (!t) return;
		this.socket.send({
			op: "unwatch",
			session: e
		}), this.resumedByServer.delete(e), t.dispose();
		let n = new Map(this.models.value);
		n.delete(e), this.models.value = n;
	}
	onConnect() {
		this.passwordChangesAtConnect = this.passwordChangesAtAttempt, this.unopened.clear(), this.state.value = "connected";
		for (let { session: e, thread: t } of this.models.value.values()) this.resumedByServer.has(e) || this.socket.send({
			op: "watch",
			session: e,
			from: t.resume()
		});
		for (let { thread: e } of this.models.value.values()) e.connected();
		this.options.onConnect?.();
	}
	receive(e) {
		e.token && J.value && (uc({
			...J.value,
			...e.token
		}), this.scheduleRenewal());
		let t = e.session ?? e.ack?.session ?? e.refused?.session;
		(t ? this.models.value.get(t) : void 0)?.receive(e) && e.refused?.code !== "session_erased" || (t && e.event && this.unopened.add(t), this.options.onFrame(e));
	}
	async isStillSignedIn(e) {
		if (this.state.value = "reconnecting", e % 3 != 0) return !0;
		try {
			await Y("GET /v1/agents/me", {});
		} catch (e) {
			return !(e instanceof K) || e.status !== 401 || (this.end(e.code), !1);
		}
		return !0;
	}
	end(e) {
		sc.pending ? sc.pending.then(() => this.state.peek() !== "ended" && this.end(e)) : sc.done === this.passwordChangesAtConnect ? (this.stop(), dc(e)) : (this.socket.stop(), this.socket = this.createSocket(), this.start());
	}
	scheduleRenewal() {
		clearTimeout(this.renewTimer);
		let e = Date.parse(J.value?.expires_at ?? "");
		if (Number.isNaN(e)) return;
		let t = e - Date.now(), n = Math.min(p_, Math.max(0, t - Math.min(d_.before, t / 2)));
		this.renewTimer = setTimeout(() => void this.renew(), n);
	}
	async renew() {
		let { value: e } = J;
		if (e) {
			try {
				uc({
					...e,
					...await Y("POST /v1/agents/me/token", { body: {} })
				});
			} catch (e) {
				if (!(e instanceof K) || !e.retryable) return;
				await fo(d_.retry);
			}
			this.scheduleRenewal();
		}
	}
};
// src/staff/address.ts
function h_() {
	let e = [...new URLSearchParams(location.search)].filter(([, e]) => e !== "");
	return Object.fromEntries(e);
}
var g_ = L(h_());
addEventListener("popstate", () => g_.value = h_());
function __(e, { step: t = !1 } = {}) {
	let n = Object.entries({
		...g_.peek(),
		...e
	}).filter(([, e]) => e !== ""), r = new URLSearchParams(n).toString(), i = `${location.pathname}${r && `?${r}`}`;
	t ? history.pushState(null, "", i) : history.replaceState(null, "", i), g_.value = Object.fromEntries(n);
}
// src/staff/serviceLevel.ts
function e1(e, t) {
	if (e === null || t === null) return "";
	let n = Math.round(t * 1e3) - Math.round(e * 1e3);
	return n > 100 ? "hot" : n > 0 ? "warm" : "";
}
function t1(e) {
	return new Set(e).size === 1 ? e[0] ?? null : null;
}
export { tf as $, N as $n, pl as $t, lp as A, da as An, pd as At, _f as B, li as Bn, al as Bt, um as C, io as Cn, su as Ct, am as D, ma as Dn, uf as Dt, rm as E, _a as En, lu as Et, ap as F, pi as Fn, _l as Ft, af as G, L as Gn, ml as Gt, mu as H, ln as Hn, X as Ht, np as I, fi as In, Z as It, fu as J, pt as Jn, nl as Jt, nf as K, dt as Kn, gc as Kt, op as L, z as Ln, el as Lt, cp as M, oa as Mn, ed as Mt, ip as N, sa as Nn, sf as Nt, nm as O, ro as On, gu as Ot, rp as P, B as Pn, uu as Pt, od as Q, st as Qn, ll as Qt, ep as R, gi as Rn, ul as Rt, dm as S, no as Sn, cd as St, im as T, ao as Tn, ld as Tt, cf as U, ar as Un, rl as Ut, md as V, dn as Vn, sl as Vt, gf as W, ur as Wn, hc as Wt, ad as X, lt as Xn, dl as Xt, td as Y, ut as Yn, _c as Yt, ud as Z, mt as Zn, cl as Zt, eh as _, H as _n, mf as _t, m_ as a, rc as an, rd as at, lm as b, V as bn, hd as bt, ig as c, hs as cn, nu as ct, uh as d, go as dn, lf as dt, fl as en, S as er, id as et, ih as f, G as fn, ru as ft, gm as g, fo as gn, sd as gt, rh as h, W as hn, _u as ht, g_ as i, J as in, pf as it, dp as j, la as jn, rf as jt, sp as k, ha as kn, ff as kt, eg as l, K as ln, _d as lt, sh as m, U as mn, pu as mt, e1 as n, ec as nn, fe as nr, ef as nt, s_ as o, mc as on, nd as ot, ch as p, uo as pn, dd as pt, gd as q, ft as qn, tl as qt, __ as r, _s as rn, b as rr, df as rt, ag as s, dc as sn, of as st, t1 as t, Y as tn, A as tr, ou as tt, rg as u, ho as un, hu as ut, pm as v, co as vn, cu as vt, sm as w, eo as wn, fd as wt, cm as x, ga as xn, hf as xt, fm as y, so as yn, du as yt, $ as z, R as zn, il as zt };
