// node_modules/preact/dist/preact.mjs
var e, t, n, r, i, a, o, s, c, l, u, d = Symbol.for("pv"), f = {}, p = [], m = /^m(i|n|o|s|text|space)$/, h = Array.isArray, g = p.slice, _ = Object.assign;
function v(e) {
	e && e.parentNode && e.remove();
}
function y(n, r, i, a, o) {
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
function b(e) {
	return e.children;
}
function x(e, t) {
	this.props = e, this.context = t, this.__g = 0;
}
function ee(e, t) {
	if (t != null) {
		for (var n; t < e.__k.length; t++) if ((n = e.__k[t]) && n.__e) return n.__e;
		if (typeof e.type != "function" || e.props.__P) return null;
	}
	return e.__ && ee(e.__, e.__i + 1);
}
function S(t) {
	(8 & t.__g || (t.__g |= 8, r.push(t), a++)) && i == e.debounceRendering || ((i = e.debounceRendering) || queueMicrotask)(C);
}
function C() {
	try {
		for (var t, n, s, c, l, u, f, p = 1; r.length;) if (e.__k && e.__k(), r.length > p && r.sort(o), t = r.shift(), p = r.length, t && 8 & t.__g && (l = t.__P) && (c = (n = t.__v).__e, u = [], f = [], (s = _({ constructor: d }, n)).__v = n.__v + 1, e.vnode && e.vnode(s), oe(l, s, n, t.__n, l.namespaceURI, 32 & n.__u ? [c] : null, u, c || ee(n), 32 & n.__u, f), s.__v = n.__v, s.__.__k[s.__i] = s, E(u, s, f), n.__ = n.__e = null, s.__e != c)) for (; (s = s.__) && s.__c && !s.props.__P;) s.__e = null, s.__k.some(function(e) {
			return e && (s.__e = e.__e);
		});
	} finally {
		(a = r.length) && (i || queueMicrotask)(C);
	}
}
function te(e, t, n, r, i, a, o, s, c, l, u) {
	var d, m, g, _, v, y, b, x = r.__k || p;
	for (h(t) || (t = [t]), c = w(n, t, x, c, y = t.length), d = 0; d < y; d++) (g = n.__k[d]) != null && (m = ~g.__i && x[g.__i] || f, g.__i = d, b = oe(e, g, m, i, a, o, s, c, l, u), _ = g.__e, (m.ref != g.ref || 8 & m.__u) && (m.ref && ue(m.ref, null, g, m), g.ref && u.push(g.ref, g.__c || _, g)), v ||= _, !(4 & g.__u) || g.__v && c && c == m.__e && typeof g.type == "function" ? typeof g.type == "function" && b !== void 0 ? c = b : _ && (c = _.nextSibling) : c = T(g, c, e, !m.__v), m.__ && (m.__ = m.__e = null), g.__u &= -21);
	return n.__e = v, c;
}
function w(e, t, n, r, i) {
	var a, o, s, c, l, u, f, p, m, g = n.length, _ = g, v = 0, x = 0, S = e.__k = Array(i);
	for (a = 0; a < i; a++) (o = t[a]) != null && typeof o != "boolean" && typeof o != "function" ? (typeof o != "object" || o.constructor === String ? o = S[a] = y(null, o) : h(o) ? o = S[a] = y(b, { children: o }) : o.constructor === d && o.__b ? o = S[a] = y(o.type, o.props, o.key, o.ref, o.__v) : S[a] = o, c = a + v, o.__ = e, o.__b = e.__b + 1, s = null, ~(l = o.__i = ne(o, n, c, _)) && (_--, (s = n[l]) && (s.__u |= 2)), s && s.__v ? (o.__u |= 16, l == c - 1 ? v-- : l == c + 1 ? v++ : l != c && (l > c ? v-- : v++, x = 1)) : (~l || (i > g ? v-- : i < g && v++), typeof o.type != "function" && (o.__u |= 4))) : S[a] = null;
	if (x) {
		for (u = [], f = [], a = 0; a < i; a++) if ((o = S[a]) && 16 & o.__u) {
			for (v = 0, p = u.length; v < p;) u[m = v + p >> 1] < o.__i ? v = m + 1 : p = m;
			u[v] = o.__i, f[a] = v + 1;
		}
		for (v = u.length; a--;) f[a] && (f[a] == v ? v-- : S[a].__u |= 4);
	}
	if (_) for (a = 0; a < g; a++) !(s = n[a]) || 2 & s.__u || (s.__e == r && (r = ee(s)), de(s, s));
	return r;
}
function T(e, t, n, r) {
	var i, a, o, s, c;
	if (typeof e.type == "function") {
		if (e.props.__P) return t;
		if (i = e.__k) for (a = 0; a < i.length; a++) (o = i[a]) && (o.__ = e, t = T(o, t, n, !1));
		return t;
	}
	for (t && !t.parentNode && (t = ee(e)) && !t.parentNode && (t = null), s = e.__e, c = t; c && c.nodeType == 8;) c = c.nextSibling;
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
function oe(t, n, r, i, a, o, s, c, l, u) {
	var f, m, h, g, y, S, C, w, T, ne, re, ie, ae, oe, E, ue, D, pe, O = n.type;
	if (n.constructor !== d) return null;
	128 & r.__u && (l = 32 & r.__u, f = r.__c.__z) && (n.__u |= l, m = o = [], f.nodeType == 8 ? c = se(f, o) : o.push(f), c = o[0] || c), (f = e.__b) && f(n);
	e: if (typeof O == "function") {
		h = s.length;
		try {
			if (w = n.props, T = (f = O.prototype) && f.render, ne = (f = O.contextType) && i[f.__c], re = f ? ne ? ne.props.value : f.__ : i, (g = r.__c) ? (n.__c = g, 2 & g.__g && (g.__g |= 1)) : (T ? n.__c = g = new O(w, re) : (n.__c = g = new x(w, re), g.constructor = O, g.render = fe), ne && ne.sub(g), g.state || (g.state = {}), g.__n = i, g.__g |= 8, g.__h = [], g.__k = []), T && (g.__s || (g.__s = g.state), O.getDerivedStateFromProps && (g.__s == g.state && (g.__s = _({}, g.__s)), _(g.__s, O.getDerivedStateFromProps(w, g.__s)))), y = g.props, S = g.state, g.__v = n, r.__c) {
				if (w !== y && T && !O.getDerivedStateFromProps && g.componentWillReceiveProps && g.componentWillReceiveProps(w, re), n.__v == r.__v && !(8 & g.__g) || !(4 & g.__g) && g.shouldComponentUpdate && !1 === g.shouldComponentUpdate(w, g.__s, re)) {
					n.__v != r.__v && (g.props = w, g.state = g.__s, g.__g &= -9), n.__e = r.__e, n.__k = r.__k, n.__k.some(function(e) {
						e && (e.__ = n);
					}), p.push.apply(g.__h, g.__k), g.__k = [], g.__h.length && s.push(g), c = ee(r);
					break e;
				}
				g.componentWillUpdate && g.componentWillUpdate(w, g.__s, re), T && g.componentDidUpdate && g.__h.push(function() {
					g.componentDidUpdate(y, S, C);
				});
			} else T && !O.getDerivedStateFromProps && g.componentWillMount && g.componentWillMount(), T && g.componentDidMount && g.__h.push(g.componentDidMount);
			g.context = re, g.props = w, g.__P = t, g.__g &= -5, ie = e.__r, ae = T ? 1 : 25;
			do
				g.__g &= -9, ie && ie(n), f = g.render(g.props, g.state = g.__s, g.context);
			while (8 & g.__g && --ae);
			T && (p.push.apply(g.__h, g.__k), g.__k = []), g.state = g.__s, g.getChildContext && (i = _({}, i, g.getChildContext())), T && r.__c && g.getSnapshotBeforeUpdate && (C = g.getSnapshotBeforeUpdate(y, S)), oe = f && f.type === b && f.key == null ? f.props.children : f, w.__P && (f = c, a = (t = w.__P).namespaceURI, l = o = null, r.props && r.props.__P != t && (r.__k.some(function(e) {
				e && de(e, e);
			}), r.__k = null), c = r.__k && ee(r, 0)), c = te(t, oe, n, r, i, a, o, s, c, l, u), w.__P && (n.__e = null, c = f), n.__u &= -161, m && m.some(v), g.__h.length && s.push(g), 1 & g.__g && (g.__g &= -4);
		} catch (t) {
			if (s.length = h, n.__v = null, l || o) {
				if (t && t.then) {
					if (n.__u |= 128 | l, o) {
						for (~(D = o.indexOf(c || void 0)) || (D = o.length); (pe = o[D - 1]) && pe.nodeType == 8;) D--;
						for (; D < o.length; D++) if (pe = o[D]) {
							if (o[D] = null, E) {
								if (pe == ue) break;
							} else {
								if (pe.nodeType != 8) break;
								pe.data.startsWith("$s") && (ue = se(E = pe));
							}
						}
					}
					if (!E) {
						for (; c && c.nodeType == 8 && c.nextSibling;) c = c.nextSibling;
						E = c;
					}
					(f = se(E = n.__c.__z || (n.__c.__z = E))) ? (n.__e = E, c = f) : n.__e = c, c &&= c.nextSibling;
				} else o && o.some(v);
			} else n.__e = r.__e;
			n.__k ||= r.__k || [], n.__k.some(function(e) {
				e && (e.__ = n);
			}), t && t.then || ce(n), (f = r.__c) && f.__v != n && ((n.__c = f).__v = n), e.__e(t, n, r);
		}
	} else c = n.__e = le(r.__e, n, r, i, a, o, s, l, u, t);
	return (f = e.diffed) && f(n), c;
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
function E(t, n, r) {
	for (var i = 0; i < r.length;) ue(r[i++], r[i++], r[i++]);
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
		for (d in C) y = C[d], d == "dangerouslySetInnerHTML" ? h = y : d == "children" || d in w || d == "value" && "defaultValue" in w || d == "checked" && "defaultChecked" in w || ie(t, d, null, y, a);
		for (d in w) y = w[d], d == "children" ? _ = y : d == "dangerouslySetInnerHTML" ? p = y : d == "value" ? b = y : d == "checked" ? x = y : c && typeof y != "function" || C[d] === y || ie(t, d, y, C[d], a);
		p ? (c || h && (p.__html == h.__html || p.__html == t.innerHTML) || (t.innerHTML = p.__html), n.__k = []) : (h && (t.textContent = ""), (T == "foreignObject" || a == "http://www.w3.org/1998/Math/MathML" && m.test(T)) && (a = "http://www.w3.org/1999/xhtml"), te(u, _, n, r, i, a, o, s, o ? o[0] : r.__k && ee(r, 0), c, l), o && o.some(v)), c && T != "textarea" || (d = "value", T == "progress" && b == null ? t.removeAttribute(d) : b == null || b === t[d] && (T != "progress" || b) || ie(t, d, b, C[d], a), d = "checked", x != null && x != t[d] && ie(t, d, x, C[d], a));
	} else C === w || c && t.data == w || (t.data = w);
	return t;
}
function ue(t, n, r, i) {
	try {
		typeof t == "function" ? n ? n.__x = t(n) || 1 : (i &&= i.__c || i.__e) && (n = i.__x) && (i.__x = null, typeof n == "function" ? n() : t(null)) : t.current = n;
	} catch (t) {
		e.__e(t, r);
	}
}
function de(t, n, r) {
	var i, a, o, s;
	if (e.unmount && e.unmount(t), !(i = t.ref) || i.current && i.current != t.__e || ue(i, null, n, t), i = t.__c) {
		if (i.componentWillUnmount) try {
			i.componentWillUnmount();
		} catch (t) {
			e.__e(t, n);
		}
		i.__P = i.__n = null;
	}
	if (i = t.__k) for (s = 0; s < i.length; s++) i[s] && de(i[s], n, typeof t.type != "function" || r && !t.props.__P);
	r || ((i = t.__c) && (i = i.__z) && (a = se(i, o = [])) && (i == t.__e && o.some(v), v(a), v(i)), v(t.__e)), t.__e = t.__c = t.__ = null;
}
function fe(e, t, n) {
	return this.constructor(e, n);
}
function D(t, n) {
	var r, i, a, o;
	e.__ && e.__(t, n), n.nodeType == 9 && (n = n.documentElement), i = (r = t && 32 & t.__u) ? null : n.__k, n.__k = y(b, { children: [t] }), a = [], o = [], oe(n, n.__k, i || f, f, n.namespaceURI, i ? null : n.firstChild ? g.call(n.childNodes) : null, a, i ? i.__e : n.firstChild, r, o), E(a, n.__k, o), n.__k.props.children = null;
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
}, x.prototype.setState = function(e, t) {
	var n = this.__s;
	n && n != this.state || (n = this.__s = _({}, this.state)), typeof e == "function" && (e = e(_({}, n), this.props)), e && (_(n, e), this.__v && (t && this.__k.push(t), S(this)));
}, x.prototype.forceUpdate = function(e) {
	this.__v && (this.__g |= 4, e && this.__h.push(e), S(this));
}, x.prototype.render = b, r = [], a = 0, o = function(e, t) {
	return e.__v.__b - t.__v.__b;
}, s = Symbol(), c = /(PointerCapture)$|Capture$/i, l = 0, u = {};
// src/words/customer/en.ts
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
	"line.here": "Online",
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
}, O, k, me, he = Object.is, ge = 0, _e = [], et = [], A = e, tt = A.__r, nt = A.diffed, rt = A.__c, it = A.unmount;
function at(e) {
	var t = O++;
	A.__h && A.__h(k, t, ge || e), ge = 0;
	var n = k.__H || (k.__H = {
		__: [],
		__h: []
	});
	return n.__[t] || (n.__[t] = {});
}
function j(e, t) {
	var n = at(3);
	!A.__s && _t(n.__H, t) && (n.__P = !0, n.__ = e, n.u = t, k.__H.__h.push(n));
}
function ot(e, t) {
	var n = at(4);
	!A.__s && _t(n.__H, t) && (n.__P = !1, n.__ = e, n.u = t, k.__h.push(n));
}
function M(e) {
	return ge = 5, st(function() {
		return { current: e };
	}, []);
}
function st(e, t) {
	var n = at(7);
	return _t(n.__H, t) && (n.__ = e(), n.__H = t), n.__;
}
function ct(e, t) {
	return ge = 8, st(function() {
		return e;
	}, t);
}
function lt() {
	for (var e = at(11), t = k.__v; !e.__;) {
		var n = t.__c || t, r = n.__m || !t.__ && (n.__m = ["P0", 0]);
		r && (e.__ = r[0] + "-" + r[1]++), t = t.__;
	}
	return e.__;
}
function ut(e) {
	for (var t, n = [], r = function() {
		try {
			ht(t);
		} catch (r) {
			e ? A.__e(r, { __: (t = t.__P) && t.__v }) : (t.__c = function() {
				throw r;
			}, n.push(t));
		}
	}; t = et.shift();) r();
	et = n;
}
function dt() {
	var e;
	do
		for (ut(1); e = _e.shift();) {
			var t = e.__H;
			if (e.__P && t) try {
				t.__h.some(ht), t.__h.some(gt), t.__h = [];
			} catch (n) {
				t.__h = [], A.__e(n, e.__v);
			}
		}
	while (et.length);
}
A.__k = ut, A.__r = function(e) {
	tt && tt(e);
	var t = e.__c, n = t.__H;
	n && (k == t ? t.__h = [] : (n.__h.some(ht), n.__h.some(gt)), n.__h = [], n.__.some(function(e) {
		e.__N && (e.__ = e.__N), e.u = e.__N = void 0;
	})), k = t, O = 0;
}, A.diffed = function(e) {
	nt && nt(e);
	var t = e.__c;
	t && t.__H && (t.__H.__h.length && mt(_e.push(t)), t.__H.__.some(function(e) {
		e.u && (e.__H = e.u);
	})), k = null;
}, A.__c = function(e, t) {
	t.some(function(e) {
		try {
			e.__h.some(ht), e.__h = e.__h.filter(function(e) {
				return !e.__ || gt(e);
			});
		} catch (t) {
			e.__h = [function() {
				throw t;
			}];
		}
	}), rt && rt(e, t);
}, A.unmount = function(e) {
	it && it(e);
	var t, n, r = e.__c;
	r && r.__H && (r.__H.__.some(function(r) {
		try {
			if (r.__P && r.__c) {
				if (n === void 0) {
					for (n = e.__; n && (!n.__c || !n.__c.__P);) n = n.__;
					n &&= n.__c;
				}
				r.__P = n, mt(et.push(r));
			} else ht(r);
		} catch (e) {
			t = e;
		}
	}), r.__H = void 0, t && A.__e(t, r.__v));
};
var ft = typeof requestAnimationFrame == "function";
function pt(e) {
	var t = function() {
		clearTimeout(n), ft && cancelAnimationFrame(r), setTimeout(e);
	}, n = setTimeout(t, 35), r = ft && requestAnimationFrame(t);
}
function mt(e) {
	e != 1 && me == A.requestAnimationFrame || ((me = A.requestAnimationFrame) || pt)(dt);
}
function ht(e) {
	var t = e.__c;
	typeof t == "function" && (e.__c = void 0, t());
}
function gt(e) {
	e.__c = e.__();
}
function _t(e, t) {
	return !e || e.length != t.length || t.some(function(t, n) {
		return !he(t, e[n]);
	});
}
// node_modules/@preact/signals-core/dist/signals-core.module.js
var en = Symbol.for("preact-signals");
function tn() {
	if (P > 1) P--;
	else {
		var e, t = !1;
		for ((function() {
			var e = un;
			for (un = void 0; e !== void 0;) {
				var t = e.S;
				if (t.v === e.v) for (var n = t.t; n !== void 0; n = n.x) n.i === e.i && (n.i = t.i);
				e = e.o;
			}
		})(); on !== void 0;) {
			var n = on;
			for (on = void 0, sn++; n !== void 0;) {
				var r = n.u;
				if (n.u = void 0, n.f &= -3, !(8 & n.f) && pn(n)) try {
					n.c();
				} catch (n) {
					t ||= (e = n, !0);
				}
				n = r;
			}
		}
		if (sn = 0, P--, t) throw e;
	}
}
function nn(e) {
	if (P > 0) return e();
	ln = ++cn, P++;
	try {
		return e();
	} finally {
		tn();
	}
}
var rn, N = void 0;
function an(e) {
	var t = N, n = rn;
	rn = N = void 0;
	try {
		return e();
	} finally {
		N = t, rn = n;
	}
}
var on = void 0, P = 0, sn = 0, cn = 0, ln = 0, un = void 0, dn = 0;
function fn(e) {
	if (N !== void 0) {
		var t = e.n;
		if (t === void 0 || t.t !== N) return t = {
			i: 0,
			S: e,
			p: N.s,
			n: void 0,
			t: N,
			e: void 0,
			x: void 0,
			r: t
		}, N.s !== void 0 && (N.s.n = t), N.s = t, e.n = t, 32 & N.f && e.S(t), t;
		if (t.i === -1) return t.i = 0, t.n !== void 0 && (t.n.p = t.p, t.p !== void 0 && (t.p.n = t.n), t.p = N.s, t.n = void 0, N.s.n = t, N.s = t), t;
	}
}
function F(e, t) {
	this.v = e, this.i = 0, this.n = void 0, this.t = void 0, this.l = 0, this.W = t?.watched, this.Z = t?.unwatched, this.name = t?.name;
}
F.prototype.brand = en, F.prototype.h = function() {
	return !0;
}, F.prototype.S = function(e) {
	var t = this, n = this.t;
	n !== e && e.e === void 0 && (e.x = n, this.t = e, n === void 0 ? an(function() {
		var e;
		(e = t.W) == null || e.call(t);
	}) : n.e = e);
}, F.prototype.U = function(e) {
	var t = this;
	if (this.t !== void 0) {
		var n = e.e, r = e.x;
		n !== void 0 && (n.x = r, e.e = void 0), r !== void 0 && (r.e = n, e.x = void 0), e === this.t && (this.t = r, r === void 0 && an(function() {
			var e;
			(e = t.Z) == null || e.call(t);
		}));
	}
}, F.prototype.subscribe = function(e) {
	var t = this;
	return ir(function() {
		var n = t.value;
		an(function() {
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
	return an(function() {
		return e.value;
	});
}, Object.defineProperty(F.prototype, "value", {
	get: function() {
		var e = fn(this);
		return e !== void 0 && (e.i = this.i), this.v;
	},
	set: function(e) {
		if (e !== this.v) {
			if (sn > 100) throw Error("Cycle detected");
			{
				let e = this;
				P !== 0 && sn === 0 && e.l !== ln && (e.l = ln, un = {
					S: e,
					v: e.v,
					i: e.i,
					o: un
				});
			}
			this.v = e, this.i++, dn++, P++;
			try {
				for (var t = this.t; t !== void 0; t = t.x) t.t.N();
			} finally {
				tn();
			}
		}
	}
});
function I(e, t) {
	return new F(e, t);
}
function pn(e) {
	for (var t = e.s; t !== void 0; t = t.n) if (t.S.i !== t.i || !t.S.h() || t.S.i !== t.i) return !0;
	return !1;
}
function mn(e) {
	for (var t = e.s; t !== void 0; t = t.n) {
		var n = t.S.n;
		if (n !== void 0 && (t.r = n), t.S.n = t, t.i = -1, t.n === void 0) {
			e.s = t;
			break;
		}
	}
}
function hn(e) {
	for (var t = e.s, n = void 0; t !== void 0;) {
		var r = t.p;
		t.i === -1 ? (t.S.U(t), r !== void 0 && (r.n = t.n), t.n !== void 0 && (t.n.p = r)) : n = t, t.S.n = t.r, t.r !== void 0 && (t.r = void 0), t = r;
	}
	e.s = n;
}
function gn(e, t) {
	F.call(this, void 0, t), this.x = e, this.s = void 0, this.g = dn - 1, this.f = 4;
}
gn.prototype = new F(), gn.prototype.h = function() {
	if (this.f &= -3, 1 & this.f) return !1;
	if ((36 & this.f) == 32 || (this.f &= -5, this.g === dn)) return !0;
	if (this.g = dn, this.f |= 1, this.i > 0 && !pn(this)) return this.f &= -2, !0;
	var e = N;
	try {
		mn(this), N = this;
		var t = this.x();
		(16 & this.f || this.v !== t || this.i === 0) && (this.v = t, this.f &= -17, this.i++);
	} catch (e) {
		this.v = e, this.f |= 16, this.i++;
	}
	return N = e, hn(this), this.f &= -2, !0;
}, gn.prototype.S = function(e) {
	if (this.t === void 0) {
		this.f |= 36;
		for (var t = this.s; t !== void 0; t = t.n) t.S.S(t);
	}
	F.prototype.S.call(this, e);
}, gn.prototype.U = function(e) {
	if (this.t !== void 0 && (F.prototype.U.call(this, e), this.t === void 0)) {
		this.f &= -33;
		for (var t = this.s; t !== void 0; t = t.n) t.S.U(t);
	}
}, gn.prototype.N = function() {
	if (!(2 & this.f)) {
		this.f |= 6;
		for (var e = this.t; e !== void 0; e = e.x) e.t.N();
	}
}, Object.defineProperty(gn.prototype, "value", { get: function() {
	if (1 & this.f) throw Error("Cycle detected");
	var e = fn(this);
	if (this.h(), e !== void 0 && (e.i = this.i), 16 & this.f) throw this.v;
	return this.v;
} });
function _n(e, t) {
	return new gn(e, t);
}
function er(e) {
	var t = e.j;
	if (e.j = void 0, typeof t == "function") {
		P++;
		var n = N;
		N = void 0;
		try {
			t();
		} catch (t) {
			throw e.x = void 0, e.f &= -2, e.f |= 8, tr(e), t;
		} finally {
			N = n, tn();
		}
	}
}
function tr(e) {
	for (var t = e.s; t !== void 0; t = t.n) t.S.U(t);
	e.s = void 0, er(e);
}
function nr(e) {
	if (N !== this) throw Error("Out-of-order effect");
	hn(this), N = e, this.f &= -2;
	try {
		8 & this.f && tr(this);
	} finally {
		tn();
	}
}
function rr(e, t) {
	this.x = e, this.j = void 0, this.s = void 0, this.u = void 0, this.f = 32, this.name = t?.name, rn && rn.push(this);
}
rr.prototype.c = function() {
	var e = this.S();
	try {
		if (8 & this.f || this.x === void 0) return;
		var t = this.x();
		typeof t == "function" && (this.j = t);
	} finally {
		e();
	}
}, rr.prototype.S = function() {
	if (1 & this.f) throw Error("Cycle detected");
	this.f |= 1, this.f &= -9, er(this), mn(this), P++;
	var e = N;
	return N = this, nr.bind(this, e);
}, rr.prototype.N = function() {
	2 & this.f || (this.f |= 2, this.u = on, on = this);
}, rr.prototype.d = function() {
	this.x = void 0, this.f |= 8, 1 & this.f || tr(this);
}, rr.prototype.dispose = function() {
	this.d();
};
function ir(e, t) {
	var n = new rr(e, t);
	try {
		n.c();
	} catch (e) {
		throw n.d(), e;
	}
	var r = n.d.bind(n);
	return r[Symbol.dispose] = r, r;
}
// node_modules/@preact/signals/dist/signals.module.js
var ar, or, sr, cr = typeof window < "u" && !!window.__PREACT_SIGNALS_DEVTOOLS__, lr = [], ur = [];
ir(function() {
	ar = this.N;
})();
function dr(t, n) {
	e[t] = n.bind(null, e[t] || function() {});
}
function fr(e) {
	if (sr) {
		var t = sr;
		sr = void 0, t();
	}
	sr = e && e.S();
}
function pr(e) {
	var t = this, r = e.data, i = L(r);
	i.name = "ReactiveDom", i.value = r;
	var a = st(function() {
		for (var e = t, r = t.__v; r = r.__;) if (r.__c) {
			r.__c.__$f |= 4;
			break;
		}
		var a = _n(function() {
			var e = i.value.value;
			return e === 0 ? 0 : !0 === e ? "" : e || "";
		}), o = _n(function() {
			return !Array.isArray(a.value) && !n(a.value);
		}), s = ir(function() {
			if (this.N = ni, o.value) {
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
pr.displayName = "ReactiveTextNode", Object.defineProperties(F.prototype, {
	constructor: {
		configurable: !0,
		value: function(e, t, n) {
			var r, i, a, o = {}, s = arguments.length;
			for (a in t) a == "key" ? r = t[a] : a == "ref" && typeof e != "function" ? i = t[a] : o[a] = t[a];
			return s > 2 && (o.children = s > 3 ? g.call(arguments, 2) : n), y(e, o, r, i, null);
		}(b, null).constructor
	},
	type: {
		configurable: !0,
		value: pr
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
}), dr("__b", function(e, t) {
	if (fr(), or = void 0, typeof t.type == "string") {
		var n, r = t.props;
		for (var i in r) if (i !== "children") {
			var a = r[i];
			a instanceof F && (n || (t.__np = n = {}), n[i] = a, r[i] = a.peek());
		}
	}
	e(t);
}), dr("__r", function(e, t) {
	if (e(t), t.type !== b) {
		fr();
		var n, r = t.__c;
		r && (r.__$f &= -2, (n = r.__$u) === void 0 && (r.__$u = n = function(e, t) {
			var n;
			return ir(function() {
				n = this;
			}, { name: t }), n.c = e, n;
		}(function(e) {
			return function() {
				var t;
				cr && ((t = this.y) == null || t.call(this)), e.__$f |= 1, e.setState({});
			};
		}(r), typeof t.type == "function" ? t.type.displayName || t.type.name : ""))), or = r, fr(n);
	}
}), dr("__e", function(e, t, n, r) {
	fr(), or = void 0, e(t, n, r);
}), dr("diffed", function(e, t) {
	fr(), or = void 0;
	var n;
	if (typeof t.type == "string" && (n = t.__e)) {
		var r = t.__np, i = t.props, a = n.U;
		if (a) for (var o in a) {
			var s = a[o];
			s === void 0 || r && o in r || (s.d(), a[o] = void 0);
		}
		if (r) for (var c in a || (a = {}, n.U = a), r) {
			var l = a[c], u = r[c];
			l === void 0 ? (l = mr(n, c, u, i), a[c] = l) : l.o(u, i);
		}
	}
	e(t);
});
function mr(e, t, n, r) {
	var i = t in e && e.ownerSVGElement === void 0, a = I(n);
	return {
		o: function(e, t) {
			a.value = e, r = t;
		},
		d: ir(function() {
			this.N = ni;
			var n = a.value.value;
			r[t] !== n && (r[t] = n, i ? e[t] = n : n != null && (!1 !== n || t[4] === "-") ? e.setAttribute(t, n) : e.removeAttribute(t));
		})
	};
}
dr("unmount", function(e, t) {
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
}), dr("__k", function(e) {
	return an(e);
}), dr("__h", function(e, t, n, r) {
	r < 3 && (t.__$f |= 2), e(t, n, r);
}), x.prototype.shouldComponentUpdate = function(e, t) {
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
function L(e, t) {
	return st(function() {
		return I(e, t);
	}, []);
}
var hr = typeof requestAnimationFrame > "u" ? setTimeout : function(e) {
	var t = function() {
		clearTimeout(n), cancelAnimationFrame(r), e();
	}, n = setTimeout(t, 35), r = requestAnimationFrame(t);
}, gr = function(e) {
	queueMicrotask(function() {
		queueMicrotask(e);
	});
};
function _r() {
	nn(function() {
		for (var e; e = lr.shift();) ar.call(e);
	});
}
function ei() {
	lr.push(this) === 1 && (e.requestAnimationFrame || hr)(_r);
}
function ti() {
	nn(function() {
		for (var e; e = ur.shift();) ar.call(e);
	});
}
function ni() {
	ur.push(this) === 1 && (e.requestAnimationFrame || gr)(ti);
}
function ri(e, t) {
	var n = M(e);
	n.current = e;
	var r = or;
	j(function() {
		return ir(function() {
			if (this.N = ei, !(r && 8 & r.__$f)) return n.current();
		}, t);
	}, []);
}
// src/words/speak.ts
var R = I("en"), ii = [
	"ar",
	"fa",
	"he",
	"ur"
], ai = [], z = (e) => `⁨${e}⁩`;
function oi(e, t = {}) {
	let n = I({
		code: "en",
		texts: e
	});
	return ai.push(async (r) => {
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
		}(typeof o == "object" ? si(o, i, r) : String(o), r, i);
	};
}
function si(e, t, { count: n = 0 }) {
	return e[new Intl.PluralRules(t).select(Number(n))] ?? e.other;
}
function ci(e, t) {
	for (let n of e) {
		let e = n.toLowerCase().split(/[-_]/)[0] ?? "";
		if (t.includes(e)) return e;
	}
	return "en";
}
async function li(e, t) {
	let n = ci(e, t);
	try {
		await Promise.all(ai.map((e) => e(n)));
	} catch {
		await Promise.all(ai.map((e) => e("en")));
	}
	R.value = e.find((e) => e.toLowerCase().startsWith(n)) ?? n, document.documentElement.lang = R.value, document.documentElement.dir = ii.includes(n) ? "rtl" : "ltr";
}
// \0vite/preload-helper.js
var ui = (function() {
	let e = typeof document < "u" && document.createElement("link").relList;
	return e && e.supports && e.supports("modulepreload") ? "modulepreload" : "preload";
})(), di = function(e, t) {
	return new URL(e, t).href;
}, fi = {}, pi = {}, mi = function(e) {
	return e.pathname.endsWith(".css");
}, hi = function(e, t, n) {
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
			t = di(t, n);
			let i = (r = t, import.meta.resolve ? new URL(import.meta.resolve(r)) : new URL(r, import.meta.url)), o = mi(i);
			return hi(fi, i.href, () => {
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
				let t = o ? e.styles : e.all, n = o ? pi[i.href] : void 0;
				if (!n && t.has(i.href)) return;
				let r = document.createElement("link");
				if (r.rel = o ? "stylesheet" : ui, o || (r.as = "script"), r.crossOrigin = "", r.href = i.href, a && r.setAttribute("nonce", a), n && delete pi[i.href], n?.isConnected ? n.replaceWith(r) : document.head.appendChild(r), o) return new Promise((e, t) => {
					let n = (a) => {
						r.removeEventListener("load", n), r.removeEventListener("error", n), a.type === "error" ? (pi[i.href] = r, t(Error(`Unable to preload CSS for ${i}`))) : e(a);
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
}, gi = {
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
};
[...Object.keys(gi)];
var V = oi(pe, gi), _i = [
	"byte",
	"kilobyte",
	"megabyte",
	"gigabyte"
];
function ea(e) {
	let t = e < 1e3 ? 0 : Math.min(3, Math.floor(Math.log2(e) / 10) || 1), n = e / 1024 ** t, r = {
		style: "unit",
		unit: _i[t] ?? "byte",
		unitDisplay: "short",
		maximumFractionDigits: +(n < 10)
	};
	return new Intl.NumberFormat(R.value, r).format(n);
}
// src/words/refused.ts
var ta = {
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
}, na = ({ code: e = "", limit: t = 0 }) => V(ta[e] ?? "refused.other", { size: ea(t) }), ra = new Map();
function ia(e, t) {
	let n = `${R.value} ${e}`, r = ra.get(n);
	if (r) return r;
	let i = new Intl.DateTimeFormat(R.value, t);
	return ra.set(n, i), i;
}
function aa(e) {
	try {
		return new Intl.DisplayNames([R.value], { type: "language" }).of(e) ?? e;
	} catch {
		return e;
	}
}
var oa = (e) => ia("time", {
	hour: "numeric",
	minute: "2-digit"
}).format(new Date(e)), sa = (e) => ia("clock", {
	hour: "2-digit",
	minute: "2-digit",
	second: "2-digit"
}).format(new Date(e)), ca = (e) => ia("full", {
	dateStyle: "full",
	timeStyle: "short"
}).format(new Date(e));
function la(e, t) {
	let n = (e) => new Date(e).setHours(12, 0, 0, 0);
	return Math.round((n(t) - n(e)) / 864e5);
}
function ua(e, t = Date.now()) {
	let n = la(e, t);
	if (n === 0 || n === 1) {
		let e = new Intl.RelativeTimeFormat(R.value, { numeric: "auto" }).format(-n, "day");
		return e.charAt(0).toLocaleUpperCase(R.value) + e.slice(1);
	}
	let r = new Date(e).getFullYear() === new Date(t).getFullYear(), i = {
		weekday: "long",
		day: "numeric",
		month: "long"
	};
	return ia(r ? "day" : "year", r ? i : {
		...i,
		year: "numeric"
	}).format(new Date(e));
}
function da(e) {
	let t = Math.max(0, Math.floor(e)), n = (e) => String(e).padStart(2, "0"), [r, i, a] = [
		Math.floor(t / 3600),
		Math.floor(t / 60) % 60,
		t % 60
	];
	return r ? `${r}:${n(i)}:${n(a)}` : `${i}:${n(a)}`;
}
// src/words/staff/en.ts
var fa = {
	"event.queued": "In queue: {queue}",
	"event.offered": "Offered to {agent}",
	"event.offerEnded": "{agent} did not accept the offer",
	"event.assigned": "Assigned to {agent}",
	"event.concluded": "{agent} completed wrap-up",
	"event.transferred": "Transferred to {to}",
	"event.disposition": "Disposition: {code}",
	"event.note": "Note",
	"talk.original": "Masked in the transcript. Visible to you until {time}.",
	"event.data": "Data: {data}",
	"event.idle": "The chat is inactive and will close soon",
	"event.stopped": "Conversation completed",
	"event.toColleagues": "Internal note from {name}",
	"event.toSupervisors": "{name} to supervisors",
	"event.toOne": "{name} to {only}",
	"page.all": "Pages",
	"page.desk": "Desk",
	"page.watch": "Monitor",
	"page.responses": "Responses",
	"page.history": "History",
	"self.menu": "{name}: sign out",
	"self.signOut": "Sign out",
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
	"refused.notAllowed": "You do not have permission to do this."
}, pa = ["en", "de"], H = oi(fa, { de: () => B(() => import("./staff-de.js"), [], import.meta.url) }), ma = Symbol.for("pv"), ha = 0;
function U(t, n, r, i, a, o) {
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
		constructor: ma,
		__v: --ha,
		__i: -1,
		__u: 0
	};
	return (a || o) && (u.__source = a, u.__self = o), e.vnode && e.vnode(u), u;
}
// src/look/mark.ts
var ga = "M12 2.5v10M12 8.5c3.2 0 4.7-2 4.7-5M12 6.5c-2.7 0-4-1.5-4-3.5M12 12.5c0 4.5-6 3-7 8M12 12.5c0 4.5 6 3 7 8M12 12.5v8M3 20.5h18", W = (e) => ({ size: t, turn: n, class: r }) => U("svg", {
	class: `icon ${t ?? ""} ${n ? "turn" : ""} ${r ?? ""}`,
	viewBox: "0 0 16 16",
	"aria-hidden": "true",
	children: e()
}), _a = W(() => U("path", {
	d: ga,
	transform: "scale(0.667)",
	"stroke-width": "1.7"
})), eo = W(() => U(b, { children: [U("rect", {
	x: "2",
	y: "2.5",
	width: "12",
	height: "11",
	rx: "2"
}), U("path", { d: "M6 2.5v11M8.5 6h3M8.5 9h3" })] })), to = W(() => U(b, { children: [U("path", { d: "M3 12.5a6.2 6.2 0 1 1 10 0" }), U("path", { d: "M8 9.5 10.3 6M8 9.5h0" })] })), no = W(() => U(b, { children: [U("path", { d: "M2.5 8a5.6 5.6 0 1 0 1.9-4.2L2.5 5.5" }), U("path", { d: "M2.5 2.5v3h3M8 5v3.2l2 1.3" })] })), ro = W(() => U("path", { d: "M4.5 6.3 8 9.8l3.5-3.5" })), io = W(() => U(b, { children: [U("circle", {
	cx: "7",
	cy: "7",
	r: "4.5"
}), U("path", { d: "M10.4 10.4 14 14" })] })), ao = W(() => U(b, { children: [U("rect", {
	x: "2",
	y: "3",
	width: "12",
	height: "10",
	rx: "2"
}), U("path", { d: "M2 6.3h12" })] })), oo = W(() => U(b, { children: [U("circle", {
	cx: "8",
	cy: "3.4",
	r: "1.4"
}), U("path", { d: "M8 4.8V14M5.5 7.2h5M2.8 9.3c0 2.8 2.3 4.7 5.2 4.7s5.2-1.9 5.2-4.7" })] })), so = W(() => U("path", { d: "M2.5 5.3h10.2M10 2.6l2.7 2.7L10 8M13.5 10.7H3.3M6 8l-2.7 2.7L6 13.4" })), co = W(() => U("path", {
	d: "M3.5 8h0M8 8h0M12.5 8h0",
	"stroke-width": "2"
})), lo = W(() => U(b, { children: [U("path", { d: "M8 1.8l5 1.8v4c0 3.2-2.1 5.4-5 6.6-2.9-1.2-5-3.4-5-6.6v-4z" }), U("path", { d: "M5.8 8l1.6 1.6 3-3.4" })] })), uo = W(() => U("path", { d: "M3.3 8.6l3 3 6.4-7.2" })), fo = W(() => U("path", { d: "M6.3 4.2A6.5 6.5 0 0 1 8 4c3.9 0 6.2 4 6.2 4a11 11 0 0 1-1.7 2.1M4 5.3A10.5 10.5 0 0 0 1.8 8S4.1 12 8 12c1 0 1.9-.3 2.7-.6M2.5 2.5l11 11" })), po = W(() => U(b, { children: [U("path", { d: "M1.8 8S4.1 4 8 4s6.2 4 6.2 4-2.3 4-6.2 4S1.8 8 1.8 8z" }), U("circle", {
	cx: "8",
	cy: "8",
	r: "1.7"
})] })), mo = W(() => U("path", { d: "M1.3 8.6l3 3L10.5 4.4M7.6 10.9l.7.7L14.7 4.4" })), ho = W(() => U(b, { children: [U("circle", {
	cx: "8",
	cy: "8",
	r: "5.8"
}), U("path", { d: "M8 4.8V8l2.2 1.4" })] })), go = W(() => U("path", { d: "M2 6.5a9 9 0 0 1 3.2-2M8 3.8c2.3 0 4.4 1 6 2.7M4.6 9.3a5 5 0 0 1 2.6-1.4M8 12.3h0M2.5 2.5l11 11" })), _o = W(() => U("path", { d: "M6.3 4.5 9.8 8l-3.5 3.5" })), es = W(() => U(b, { children: [U("rect", {
	x: "2.5",
	y: "2.5",
	width: "11",
	height: "11",
	rx: "2.5"
}), U("path", { d: "M9.3 5.3l-2.6 5.4" })] })), ts = W(() => U("path", { d: "M13 7.5 8 12.6a3 3 0 0 1-4.3-4.3l5.3-5.2a2 2 0 0 1 2.9 2.9L6.7 11a1 1 0 0 1-1.4-1.4L9.8 5" })), ns = W(() => U("path", { d: "M6 4h8M6 8h8M6 12h8M2.6 4h0M2.6 8h0M2.6 12h0" })), rs = W(() => U("path", { d: "M3 8h9.5M8.5 4l4 4-4 4" })), is = W(() => U("path", {
	"stroke-dasharray": "2 2.2",
	d: "M8 1.8l5 1.8v4c0 3.2-2.1 5.4-5 6.6-2.9-1.2-5-3.4-5-6.6v-4z"
})), as = W(() => U("path", { d: "M8 3v10M3 8h10" })), os = W(() => U(b, { children: [U("circle", {
	cx: "8",
	cy: "8",
	r: "5.8"
}), U("path", { d: "M2.2 8h11.6M8 2.2c3.2 3.4 3.2 8.2 0 11.6M8 2.2c-3.2 3.4-3.2 8.2 0 11.6" })] })), ss = W(() => U("path", { d: "M8 2.5v7M5 6.8l3 3 3-3M3 13h10" })), cs = W(() => U("path", { d: "M4 4l8 8M12 4l-8 8" })), ls = W(() => U("path", { d: "M8 13V3.5M4 7.5l4-4 4 4" })), us = W(() => U(b, { children: [U("rect", {
	x: "3",
	y: "5.5",
	width: "10",
	height: "7.5",
	rx: "2"
}), U("path", { d: "M8 5.5V2.8M6 9.2h0M10 9.2h0" })] })), ds = W(() => U("path", { d: "M4 2h5l3.5 3.5V14H4zM9 2v3.5h3.5" })), fs = W(() => U("path", { d: "M4 11V7.5a4 4 0 0 1 8 0V11l1 1.5H3zM7 14.5h2" }));
// src/look/index.tsx
function G({ main: e, bare: t, low: n, icon: r, only: i, children: a, class: o, ...s }) {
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
	return U("button", {
		type: "button",
		class: `button ${c}`,
		...l,
		...s,
		children: [r && U(r, {}), a]
	});
}
function ps({ label: e, hint: t, trouble: n, lines: r, choices: i, none: a, id: o, class: s, ...c }) {
	let l = lt(), u = o ?? l, d = n ? `${u}-trouble` : void 0, f = {
		id: u,
		class: `field ${s ?? ""}`,
		"aria-describedby": d,
		"aria-invalid": n ? !0 : void 0
	};
	return U("div", {
		class: "labelled",
		children: [
			U("label", {
				class: "label",
				for: u,
				children: [
					e,
					" ",
					t && U("span", {
						class: "soft",
						children: t
					})
				]
			}),
			i ? U("select", {
				...f,
				...c,
				children: [a !== void 0 && U("option", {
					value: "",
					children: a
				}), i.map((e) => U("option", {
					value: e.value,
					children: e.label
				}, e.value))]
			}) : r ? U("textarea", {
				rows: r,
				dir: "auto",
				...f,
				...c
			}) : U("input", {
				dir: "auto",
				...f,
				...c
			}),
			n && U("p", {
				class: "trouble",
				id: d,
				children: n
			})
		]
	});
}
function ms({ name: e, ours: t, icon: n, class: r }) {
	let i = [...(e ?? "").trim()][0]?.toLocaleUpperCase();
	return U("span", {
		class: `face ${t ? "ours" : ""} ${r ?? ""}`,
		"aria-hidden": "true",
		children: n ? U(n, {}) : i
	});
}
// src/link/base.ts
var hs = import.meta.url, K = new URL("..", hs);
function q() {
	return Array.from(crypto.getRandomValues(new Uint8Array(16)), (e) => e.toString(16).padStart(2, "0")).join("");
}
var gs = (e) => 20 + Math.random() * Math.min(4e3, 100 * 2 ** e), _s = (e) => new Promise((t) => setTimeout(t, e)), J = {
	skew: 0,
	note(e) {
		let t = Date.parse(e ?? "") + 500 - Date.now();
		Number.isNaN(t) || (J.skew = Math.abs(t) > 2e3 ? t : 0);
	},
	now() {
		return Date.now() + J.skew;
	},
	secondsUntil(e) {
		return Math.max(0, Math.ceil((Date.parse(e) - J.now()) / 1e3));
	}
};
// \0@oxc-project+runtime@0.163.0/helpers/esm/typeof.js
function ec(e) {
	"@babel/helpers - typeof";
	return ec = typeof Symbol == "function" && typeof Symbol.iterator == "symbol" ? function(e) {
		return typeof e;
	} : function(e) {
		return e && typeof Symbol == "function" && e.constructor === Symbol && e !== Symbol.prototype ? "symbol" : typeof e;
	}, ec(e);
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/toPrimitive.js
function tc(e, t) {
	if (ec(e) != "object" || !e) return e;
	var n;
	if (typeof Symbol < "u" && (n = e[Symbol.toPrimitive]) !== void 0) {
		var r = n.call(e, t || "default");
		if (ec(r) != "object") return r;
		throw TypeError("@@toPrimitive must return a primitive value.");
	}
	return (t === "string" ? String : Number)(e);
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/defineProperty.js
function Y(e, t, n) {
	return (t = function(e) {
		var t = tc(e, "string");
		return ec(t) == "symbol" ? t : t + "";
	}(t)) in e ? Object.defineProperty(e, t, {
		value: n,
		enumerable: !0,
		configurable: !0,
		writable: !0
	}) : e[t] = n, e;
}
// src/link/call.ts
var nc = (e) => e === 0 || e === 429 || e >= 500, X = class extends Error {
	constructor(e, t, n) {
		let r = t?.detail || t?.title;
		super(r || (e ? `the server returned HTTP ${e}` : "the server cannot be reached")), Y(this, "status", void 0), Y(this, "code", void 0), Y(this, "refusal", void 0), Y(this, "retry", void 0), this.status = e, this.refusal = t ?? {}, this.code = t?.code ?? "", this.retry = Number(n) > 0 ? Number(n) * 1e3 : 0;
	}
	get again() {
		return nc(this.status);
	}
};
async function Z(e, t, n = {}) {
	let { token: r, body: i, headers: a = {}, limit: o = 1e4 } = n, s, c;
	try {
		s = await fetch(new URL(t, K), {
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
		throw new X(0);
	}
	J.note(s.headers.get("Date"));
	let l = function(e) {
		try {
			return e ? JSON.parse(e) : null;
		} catch {
			return null;
		}
	}(c);
	if (s.ok) return l;
	throw new X(s.status, l, s.headers.get("Retry-After"));
}
async function rc(e, t = () => {}) {
	for (let n = 0;; n += 1) try {
		return await e();
	} catch (e) {
		if (!(e instanceof X) || !e.again) throw e;
		t(e), await _s(Math.max(e.retry, gs(n)));
	}
}
// src/link/thread.ts
var ic = 3e3, ac = (e) => `${e.seq} ${e.at} ${e.type}`, oc = 0;
function sc() {
	return oc = Math.max(oc + 1, Date.now() * 1e3);
}
var cc = class {
	constructor(e) {
		Y(this, "seq", 0), Y(this, "outbox", void 0), Y(this, "live", !1), Y(this, "options", void 0), Y(this, "known", void 0), Y(this, "flying", null), Y(this, "marks", new Map()), Y(this, "unproved", !1), Y(this, "doubts", !1), Y(this, "proof", void 0), Y(this, "slow", void 0), this.options = e;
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
		return e.seq > this.seq ? !this.unproved : (e.seq === this.seq && (this.unproved = !1), this.marks.get(e.seq) === ac(e));
	}
	accept(e) {
		if (e.seq <= this.seq) return;
		this.seq = e.seq, this.marks.set(e.seq, ac(e)), this.seq > this.known && (this.known = this.seq, this.options.store.set(`${this.options.name}.seq`, this.known));
		let t = this.outbox.find((t) => t.seq === e.seq || e.id && t.frame.id === e.id);
		this.options.onEvent(e), t && this.settle(t);
	}
	post(e) {
		let t = {
			...e,
			id: e.id ?? q()
		};
		(e.op === "send" || e.op === "notice") && (t.after = this.known);
		let n = {
			n: sc(),
			at: new Date().toISOString(),
			frame: t,
			state: "sending"
		};
		return this.outbox.push(n), this.keep(n), this.changed(), this.live || this.options.onSlow?.(), t.id;
	}
	up() {
		this.live = !0, clearTimeout(this.proof), this.proof = setTimeout(() => {
			this.unproved && (this.doubts = !0, this.options.onDoubt());
		}, ic), this.pump();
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
		nc(n) || r === "unknown" ? setTimeout(() => this.pump(), Math.max(i, 500 + Math.random() * 500)) : (a.state = "refused", a.refusal = e, a.frame.text ? this.keep(a) : this.drop(a), this.changed());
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
function lc(e, t) {
	if (t.event && !e.belongs(t.event)) e.rewind();
	else if (t.event) e.accept(t.event);
	else if (t.ack) e.answered(t.ack);
	else if (t.refused) e.refused(t.refused);
	else return !1;
	return !0;
}
// src/link/wire.ts
var uc = {
	visible: 1500,
	hidden: 25e3
}, dc = {
	first: 2e3,
	longest: 16e3
}, fc = {
	after: 15e3,
	longest: 3e3
}, pc = class {
	constructor(e) {
		Y(this, "heard", 0), Y(this, "options", void 0), Y(this, "socket", null), Y(this, "greeted", !1), Y(this, "ended", !1), Y(this, "attempt", 0), Y(this, "said", Date.now()), Y(this, "asked", 0), Y(this, "answer", dc.first), Y(this, "beat", void 0), Y(this, "limit", void 0), Y(this, "again", null), Y(this, "wake", () => {
			document.visibilityState === "visible" && this.check();
		}), this.options = e;
	}
	start() {
		window.addEventListener("online", this.wake), document.addEventListener("visibilitychange", this.wake), this.beat = setInterval(() => {
			this.open && !this.asked && Date.now() - this.heard > uc[document.visibilityState] && this.check();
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
			this.asked = 0, this.socket !== t || this.heard >= e || (this.answer = Math.min(dc.longest, this.answer * 2), this.drop());
		}, this.answer);
	}
	renew() {
		this.socket && this.drop();
	}
	connect() {
		this.again && clearTimeout(this.again), this.again = null;
		let e = new URL(this.options.path(), K);
		e.protocol = e.protocol.replace("http", "ws");
		let { token: t } = this.options, n = new WebSocket(e, ["holdfast.v1", `bearer.${typeof t == "string" ? t : t()}`]);
		this.socket = n, this.greeted = !1;
		let r = Math.min(8e3, 1e3 * 2 ** Math.max(0, this.attempt - 1));
		this.limit = setTimeout(() => void this.drop(), r), n.onopen = () => this.up(), n.onmessage = ({ data: e }) => this.hear(n, JSON.parse(e)), n.onclose = ({ code: e }) => void this.drop(e);
	}
	hear(e, t) {
		this.heard = Date.now(), this.asked && this.heard - this.asked < dc.first && (this.answer = dc.first), t.pong || (this.said = this.heard), t.resume ? this.move(e, Date.now() + t.resume.within_ms / 2) : this.options.onFrame(t);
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
		return this.attempt === 1 && !this.isBusy() && Date.now() - this.said > fc.after ? Math.random() * fc.longest : 0;
	}
	async drop(e) {
		let t = this.greeted;
		if (this.forget(), this.greeted = !1, t && this.options.onDown(), e === 4001 || e === 4002) return this.stop(), this.options.onEnd(e);
		this.attempt += 1, !await (this.options.onLost?.(this.attempt) ?? !0) || this.ended || this.socket || this.again || (this.again = setTimeout(() => this.connect(), gs(this.attempt) + this.leisure()));
	}
};
// src/link/store.ts
function mc() {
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
var hc = class {
	constructor(e, t) {
		Y(this, "prefix", void 0), Y(this, "area", void 0), this.prefix = t;
		let n;
		try {
			(n = window[e]).getItem("probe");
		} catch {
			n = mc();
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
}, Q = new hc("sessionStorage", "holdfast.desk."), gc = new hc("localStorage", "holdfast."), $ = I(Q.get("me")), _c = _n(() => $.value?.roles?.includes("supervisor") ?? $.value !== null), el = _n(() => $.value?.roles?.includes("admin") ?? !1), tl = I(null);
function nl() {
	let e = gc.get("device") ?? `desk-${q().slice(0, 8)}`;
	return gc.set("device", e), e;
}
async function rl(e, t) {
	al(await Z("POST", "v1/sign-in", { body: {
		agent: e,
		password: t,
		device: nl()
	} }));
}
function il({ token: e, agent: t, nick: n, roles: r, expires_at: i }) {
	let a = JSON.parse(JSON.stringify({
		token: e,
		agent: t,
		nick: n,
		roles: r,
		expires_at: i
	}));
	return Q.set("me", a), a;
}
function al(e) {
	let t = il(e);
	tl.value = null, $.value = t;
}
function ol(e) {
	Q.remove("me"), tl.value = e, $.value = null;
}
var sl = "sign_out_unconfirmed", cl = 6;
async function ll() {
	let { value: e } = $;
	if (ol(null), gc.set("signedOut", !0), e) {
		for (let t = 0; t < cl && !$.peek(); t += 1) try {
			await Z("POST", "v1/sign-out", {
				token: e.token,
				body: {}
			});
			return;
		} catch (e) {
			if (e instanceof X && e.status === 401) return;
			await _s(gs(t));
		}
		$.peek() || (tl.value = sl);
	}
}
// src/staff/time.ts
var ul = 5e3, dl = I(J.now()), fl = I(!0), pl = I(J.now());
function ml(e) {
	let t = Date.now(), n = () => {
		let n = e();
		fl.value = Date.now() - (n || t) < ul, n && (pl.value = n + J.skew), fl.value && (dl.value = J.now());
	};
	n();
	let r = setInterval(n, 1e3);
	return () => clearInterval(r);
}
var hl = (e) => Math.max(0, Math.floor((dl.value - Date.parse(e)) / 1e3)), gl = [
	{
		page: "",
		icon: eo,
		word: "page.desk"
	},
	{
		page: "watch",
		icon: to,
		word: "page.watch",
		isShown: () => _c.value
	},
	{
		page: "history",
		icon: no,
		word: "page.history"
	},
	{
		page: "responses",
		icon: es,
		word: "page.responses",
		isShown: () => _c.value || el.value
	}
], _l = (e) => new URL(e || ".", K).href, eu = "holdfast-desk", tu = "holdfast-beside", nu = (e, t) => ({
	href: `${_l(t)}${t === "" ? "#" : ""}`,
	target: e === t ? void 0 : e === "" ? tu : t === "" ? eu : void 0
});
function ru({ page: e, line: t, status: n, onKeys: r, class: i, children: a }) {
	return j(() => ml(() => t.heard), [t]), j(() => {
		e === "" && (window.name = eu);
	}, [e]), U("div", {
		class: `staff ${i ?? ""}`,
		children: [
			U("nav", {
				class: "rail",
				"aria-label": H("page.all"),
				children: [
					U(_a, { class: "mark" }),
					gl.filter(({ isShown: e }) => e?.() ?? !0).map(({ page: t, icon: n, word: r }) => U("a", {
						...nu(e, t),
						"aria-current": t === e ? "page" : void 0,
						children: [U(n, { size: "large" }), U("span", { children: H(r) })]
					}, t)),
					U(au, {})
				]
			}),
			a,
			U("footer", {
				class: `status ${fl.value ? "" : "lost"}`,
				children: [
					n,
					U("span", { class: "grow" }),
					r && U("button", {
						type: "button",
						class: "keys",
						onClick: r,
						children: [
							H("status.keys"),
							" ",
							U("kbd", { children: "?" })
						]
					}),
					U(iu, { state: t.state.value })
				]
			})
		]
	});
}
function iu({ state: e }) {
	let t = sa(pl.value);
	return U(b, { children: [U("span", {
		id: "line",
		"data-state": e,
		class: "row as-of",
		children: [U("span", { class: `dot ${fl.value ? "on" : ""}` }), H(fl.value ? "status.current" : "status.lost", { time: t })]
	}), U("span", {
		class: "unseen",
		role: "status",
		children: fl.value ? "" : H("status.away")
	})] });
}
function au() {
	let e = $.value?.nick ?? $.value?.agent ?? "";
	return U("div", {
		class: "self",
		children: [U("button", {
			type: "button",
			popovertarget: "self",
			"aria-label": H("self.menu", { name: e }),
			title: e,
			children: U(ms, {
				name: e,
				ours: !0
			})
		}), U("div", {
			id: "self",
			popover: "auto",
			class: "menu",
			children: [U("p", { children: U("b", {
				dir: "auto",
				children: e
			}) }), U(G, {
				low: !0,
				onClick: () => void ll(),
				children: H("self.signOut")
			})]
		})]
	});
}
// src/talk/files/files.ts
var ou = 4, su = class {
	constructor(e, t) {
		Y(this, "sending", I([])), Y(this, "limits", I(null)), Y(this, "path", void 0), Y(this, "token", void 0), Y(this, "links", new Map()), Y(this, "now", null), Y(this, "isBusy", !1), this.path = `v1/sessions/${e}/files`, this.token = t;
	}
	async ask() {
		this.limits.value || (this.limits.value = await Z("GET", this.path, { token: this.token() }).catch(() => null));
	}
	add(e, t = "all") {
		let n = this.limits.value?.largest ?? 1e400, r = [...e].map((e) => ({
			id: q(),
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
			id: q(),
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
			id: q(),
			sent: 0
		})), this.run();
	}
	link(e, t = !1) {
		let n = this.links.get(e);
		if (n && !t) return n;
		let r = Z("GET", `${this.path}/${e}`, { token: this.token() }).then((t) => (setTimeout(() => this.links.delete(e), 24e4), {
			...t,
			url: new URL(t.url.slice(1), K).href
		}));
		return r.catch(() => this.links.delete(e)), this.links.set(e, r), r;
	}
	remove(e) {
		return Z("DELETE", `${this.path}/${e}`, { token: this.token() });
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
				let n = await this.post(t), r = n?.code === "no_file_store" || e >= ou && !!n?.status;
				n && nc(n.status ?? 0) && !r ? (this.change(t.id, (e) => ({
					...e,
					sent: 0
				})), await _s(Math.max(n.retry_ms ?? 0, gs(e))), e += 1) : (e = 0, n ? this.change(t.id, (e) => ({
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
			a.open("POST", new URL(`${s}&id=${e}`, new URL(this.path, K))), a.setRequestHeader("Authorization", `Bearer ${this.token()}`), a.setRequestHeader("Content-Type", "application/octet-stream"), a.upload.onprogress = ({ loaded: t }) => this.change(e, (e) => ({
				...e,
				sent: t
			})), a.onloadend = () => {
				this.now = null;
				let { status: e, responseText: t } = a;
				i(e >= 200 && e < 300 ? null : {
					...cu(t),
					status: e
				});
			}, this.now = {
				id: e,
				request: a
			}, a.send(t);
		});
	}
};
function cu(e) {
	try {
		return JSON.parse(e);
	} catch {
		return {};
	}
}
// src/talk/files/said.ts
function lu(e) {
	return e.type === "message" ? e.text : e.type === "notice" && e.kind === "file" ? e.name ?? "" : null;
}
// src/talk/talk.ts
var uu = 30, du = 8e3, fu = 9e5, pu = class {
	constructor(e) {
		Y(this, "session", void 0), Y(this, "thread", void 0), Y(this, "events", I([])), Y(this, "parties", I(new Map())), Y(this, "outbox", I([])), Y(this, "writing", I(new Map())), Y(this, "answers", I(new Map())), Y(this, "originals", I(new Map())), Y(this, "read", I(0)), Y(this, "files", void 0), Y(this, "options", void 0), Y(this, "mine", new Set()), Y(this, "list", []), Y(this, "people", new Map()), Y(this, "given", new Map()), Y(this, "readUpTo", 0), Y(this, "drawn", -30), Y(this, "later", void 0), Y(this, "typingOff", new Map()), Y(this, "originalsOff", new Map()), Y(this, "marked", 0);
		let { session: t, store: n, carry: r, renew: i, check: a } = e;
		this.options = e, this.session = t, this.files = e.token ? new su(t, e.token) : null, this.thread = new cc({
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
		return e.original && this.original(e.original), e.typing ? (this.typing(e.typing), !0) : e.original !== void 0 || lc(this.thread, e);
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
		}), du))), (r.size || this.writing.value.size) && (this.writing.value = r);
	}
	original(e) {
		let { seq: t, until: n } = e, r = Math.min(Date.parse(n) - Date.now(), fu);
		r > 0 && (clearTimeout(this.originalsOff.get(t)), this.originals.value = new Map(this.originals.value).set(t, e), this.originalsOff.set(t, setTimeout(() => {
			let e = new Map(this.originals.value);
			e.delete(t), this.originals.value = e;
		}, r)));
	}
	markRead() {
		let e = this.list.findLast((e) => lu(e) !== null && e.by !== void 0 && !this.mine.has(e.by));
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
		e.type === "joined" && this.joined(e.party), e.type === "notice" && this.noticed(e), lu(e) !== null && e.by !== void 0 && this.typing({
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
		e >= uu ? this.show() : this.later = setTimeout(() => this.show(), uu - e);
	}
	show() {
		clearTimeout(this.later), this.later = void 0, this.drawn = performance.now(), nn(() => {
			this.parties.value = this.people, this.read.value = this.readUpTo, this.answers.value = this.given, (this.events.value.length !== this.list.length || this.list.length === 0) && (this.events.value = [...this.list]), this.outbox.value = this.thread.outbox.map((e) => ({ ...e }));
		});
	}
}, mu = {
	before: 18e5,
	again: 6e4
}, hu = 2 ** 31 - 1, gu = class {
	constructor(e, t) {
		Y(this, "state", I("connecting")), Y(this, "talks", I(new Map())), Y(this, "options", void 0), Y(this, "wire", void 0), Y(this, "renewal", void 0), Y(this, "fed", new Set()), Y(this, "strays", new Set()), this.options = t, this.wire = new pc({
			path: () => `v1/agents/me/ws?watches=${this.talks.value.size - this.fed.size}`,
			token: () => $.value?.token ?? e.token,
			onFrame: (e) => this.hear(e),
			onUp: () => this.up(),
			onDown: () => {
				for (let e of this.talks.value.values()) e.thread.down();
				this.state.value = "reconnecting";
			},
			onEnd: () => this.end("token_expired"),
			onLost: (e) => this.isStillSignedIn(e),
			busy: () => [...this.talks.value.values()].some((e) => e.thread.busy)
		});
	}
	start() {
		this.wire.start(), this.keepSignedIn();
	}
	stop() {
		clearTimeout(this.renewal), this.wire.stop();
		for (let e of this.talks.value.values()) e.thread.down();
		this.state.value = "ended";
	}
	get heard() {
		return this.wire.heard;
	}
	send(e) {
		return this.wire.send(e);
	}
	check() {
		this.wire.check();
	}
	open(e, { isBegun: t, isFed: n, ...r } = {}) {
		let i = this.talks.value.get(e);
		if (i) return i;
		let a = new pu({
			session: e,
			store: this.options.store,
			isMe: (e) => e.agent === $.value?.agent,
			token: () => $.peek()?.token ?? "",
			carry: (t) => void this.wire.send({
				...t,
				session: e
			}),
			renew: () => this.wire.renew(),
			check: () => this.wire.check(),
			...r
		});
		return this.talks.value = new Map(this.talks.value).set(e, a), n && this.fed.add(e), this.strays.delete(e) && !t && !n && this.wire.send({
			op: "unwatch",
			session: e
		}), (t || n ? this.wire.open : this.wire.send({
			op: "watch",
			session: e,
			from: a.thread.resume()
		})) && a.thread.up(), a;
	}
	own(e) {
		this.fed.delete(e);
	}
	again(e) {
		let t = this.talks.value.get(e);
		t && this.wire.send({
			op: "watch",
			session: e,
			from: t.thread.resume()
		}) && t.thread.up();
	}
	shut(e) {
		let t = this.talks.value.get(e);
		if (!t) return;
		this.wire.send({
			op: "unwatch",
			session: e
		}), this.fed.delete(e), t.erase();
		let n = new Map(this.talks.value);
		n.delete(e), this.talks.value = n;
	}
	up() {
		this.strays.clear(), this.state.value = "connected";
		for (let { session: e, thread: t } of this.talks.value.values()) this.fed.has(e) || this.wire.send({
			op: "watch",
			session: e,
			from: t.resume()
		});
		for (let { thread: e } of this.talks.value.values()) e.up();
		this.options.onUp?.();
	}
	hear(e) {
		e.token && $.value && (al({
			...$.value,
			...e.token
		}), this.keepSignedIn());
		let t = e.session ?? e.ack?.session ?? e.refused?.session;
		(t ? this.talks.value.get(t) : void 0)?.hear(e) || (t && e.event && this.strays.add(t), this.options.onFrame(e));
	}
	async isStillSignedIn(e) {
		if (this.state.value = "reconnecting", e % 3 != 0) return !0;
		try {
			await Z("GET", "v1/agents/me", { token: $.value?.token ?? "" });
		} catch (e) {
			return !(e instanceof X) || e.status !== 401 || (this.end(e.code), !1);
		}
		return !0;
	}
	end(e) {
		this.stop(), ol(e);
	}
	keepSignedIn() {
		clearTimeout(this.renewal);
		let e = Date.parse($.value?.expires_at ?? "");
		if (Number.isNaN(e)) return;
		let t = e - Date.now(), n = Math.min(hu, Math.max(0, t - Math.min(mu.before, t / 2)));
		this.renewal = setTimeout(() => void this.renew(), n);
	}
	async renew() {
		let { value: e } = $;
		if (e) {
			try {
				al({
					...e,
					...await Z("POST", "v1/agents/me/token", {
						token: e.token,
						body: {}
					})
				});
			} catch (e) {
				if (!(e instanceof X) || !e.again) return;
				await _s(mu.again);
			}
			this.keepSignedIn();
		}
	}
}, _u = {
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
	not_allowed: "refused.notAllowed"
};
function ed(e) {
	let t = _u[e.code ?? ""];
	return t ? H(t) : na(e);
}
// src/staff/sso/flow.ts
var td = 45e3, nd = 1e3, rd = () => Z("GET", "v1/sign-in", { limit: td });
async function id(e) {
	let t = new Uint8Array(await crypto.subtle.digest("SHA-256", new TextEncoder().encode(e)));
	return btoa(String.fromCharCode(...t)).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}
async function ad(e) {
	if (!isSecureContext) return { reason: "insecure" };
	let t = await rd().catch(() => null);
	if (!t) return { reason: "silent" };
	let n = t.providers.find((t) => t.provider === e);
	if (!n?.authorize || !/^https?:\/\/[^/]/.test(n.authorize)) return { reason: "unavailable" };
	let [r, i, a] = [
		q(),
		q(),
		q() + q()
	];
	Q.set("sso", {
		provider: e,
		issuer: n.issuer,
		state: r,
		nonce: i,
		verifier: a,
		page: location.href
	});
	let o = new URL(n.authorize), s = {
		response_type: "code",
		client_id: n.client,
		redirect_uri: K.href,
		scope: n.scope,
		state: r,
		nonce: i,
		code_challenge: await id(a),
		code_challenge_method: "S256",
		...gc.get("signedOut") ? { max_age: "0" } : {}
	};
	for (let [e, t] of Object.entries(s)) o.searchParams.set(e, t);
	return location.assign(o), null;
}
async function od() {
	let e = new URLSearchParams(location.search), t = Q.get("sso");
	Q.remove("sso"), history.replaceState(null, "", t?.page ?? K.href);
	let n = await sd(e, t);
	n && Q.set("ssoFailure", n), location.reload();
}
async function sd(e, t) {
	if (!t || t.state !== e.get("state")) return { reason: "stale" };
	let { provider: n, issuer: r, verifier: i, nonce: a } = t, [o, s] = [e.get("iss"), e.get("code")];
	if (o && r && o.replace(/\/+$/, "") !== r.replace(/\/+$/, "")) return { reason: "stale" };
	if (!s) return {
		reason: "denied",
		detail: [e.get("error"), e.get("error_description")].filter(Boolean).join(": ").slice(0, nd)
	};
	try {
		return il(await Z("POST", "v1/sign-in", {
			body: {
				provider: n,
				code: s,
				verifier: i,
				nonce: a,
				redirect: K.href,
				device: nl()
			},
			limit: td
		})), gc.remove("signedOut"), null;
	} catch (e) {
		return !(e instanceof X) || e.status === 0 ? { reason: "silent" } : e.code === "provider_away" ? { reason: "unavailable" } : {
			reason: e.code === "no_group" ? "noGroup" : "rejected",
			detail: e.message
		};
	}
}
// src/staff/sso/words.ts
var cd = {
	continue: "Continue with {title}",
	admins: "Administrator sign-in",
	or: "or use a password",
	finishing: "Signing you in…",
	insecure: "Single sign-on requires HTTPS. Open this page at its https:// address.",
	unavailable: "The identity provider is unavailable. Try again in a moment.",
	stale: "This sign-in has expired or was started in another tab. Please try again.",
	denied: "The identity provider did not sign you in.",
	noGroup: "Your account has no access to Holdfast.",
	rejected: "Sign-in failed.",
	silent: "The server is not responding. Try again in a moment.",
	unconfirmed: "The server did not confirm the sign-out. To be sure, sign in and out again."
}, ld = {
	continue: "Weiter mit {title}",
	admins: "Anmeldung für Administratoren",
	or: "oder mit Passwort",
	finishing: "Sie werden angemeldet…",
	insecure: "Single Sign-on erfordert HTTPS. Öffnen Sie diese Seite über ihre https://-Adresse.",
	unavailable: "Der Identitätsanbieter ist nicht erreichbar. Versuchen Sie es gleich noch einmal.",
	stale: "Diese Anmeldung ist abgelaufen oder wurde in einem anderen Tab begonnen. Bitte versuchen Sie es erneut.",
	denied: "Der Identitätsanbieter hat Sie nicht angemeldet.",
	noGroup: "Ihr Konto hat keinen Zugriff auf Holdfast.",
	rejected: "Die Anmeldung ist fehlgeschlagen.",
	silent: "Der Server antwortet nicht. Versuchen Sie es gleich noch einmal.",
	unconfirmed: "Der Server hat die Abmeldung nicht bestätigt. Melden Sie sich zur Sicherheit noch einmal an und ab."
}, ud = oi(cd, { de: async () => ({ default: ld }) }), dd = (e) => e && {
	text: ud(e.reason),
	detail: e.detail
};
function fd() {
	return U("main", {
		class: "sign-in",
		children: U("div", {
			class: "methods",
			children: [
				U(_a, { class: "mark" }),
				U("h1", { children: H("signIn.title") }),
				U(pd, {})
			]
		})
	});
}
function pd() {
	let { value: e } = L(function() {
		let e = new URLSearchParams(location.search);
		return e.has("state") && (e.has("code") || e.has("error"));
	}());
	return j(() => {
		e && od();
	}, [e]), e ? U("p", {
		role: "status",
		children: ud("finishing")
	}) : U(md, {});
}
function md() {
	let e = L(gc.get("methods")), t = L(null);
	j(() => {
		t.value = dd(function() {
			let e = Q.get("ssoFailure");
			return Q.remove("ssoFailure"), e;
		}()), rc(rd).then((t) => {
			gc.set("methods", t), e.value = t;
		}, () => e.value = null);
	}, [e, t]);
	let n = e.value?.providers ?? [], r = tl.value, i = r && (r === "sign_out_unconfirmed" ? ud("unconfirmed") : ed({ code: r })), a = U(hd, {
		isMain: n.length === 0,
		onTrouble: (e) => t.value = { text: e }
	}), o = e.value?.passwords === "admins";
	return U(b, { children: [
		U("p", {
			class: "trouble",
			role: "alert",
			children: [t.value?.text ?? i, t.value?.detail && U("small", {
				dir: "auto",
				children: t.value.detail
			})]
		}),
		n.map(({ provider: e, title: n }, r) => U(G, {
			main: r === 0,
			onClick: async () => t.value = dd(await ad(e)),
			children: ud("continue", { title: n })
		}, e)),
		n.length > 0 && !o && U("p", {
			class: "or soft",
			children: ud("or")
		}),
		o ? U("details", { children: [U("summary", {
			class: "soft",
			children: ud("admins")
		}), a] }) : a
	] });
}
function hd({ isMain: e, onTrouble: t }) {
	let n = L(!1), r = async (e) => {
		let r = new FormData(e), i = (e) => String(r.get(e) ?? "");
		n.value = !0;
		try {
			await rl(i("agent").trim(), i("password"));
		} catch (e) {
			t(!(e instanceof X) || e.status === 0 ? H("signIn.silent") : ed(e.refusal)), n.value = !1;
		}
	};
	return U("form", {
		id: "sign-in",
		onSubmit: (e) => {
			e.preventDefault(), r(e.currentTarget);
		},
		children: [
			U(ps, {
				label: H("signIn.name"),
				id: "agent",
				name: "agent",
				autocomplete: "username",
				autocapitalize: "none",
				spellcheck: !1,
				required: !0,
				autofocus: e
			}),
			U(ps, {
				label: H("signIn.password"),
				id: "password",
				name: "password",
				type: "password",
				autocomplete: "current-password",
				required: !0
			}),
			U(G, {
				type: "submit",
				main: e,
				disabled: n.value,
				children: H("signIn.go")
			})
		]
	});
}
// src/staff/parts/Menu.tsx
var gd = 4, _d = 8;
function ef({ label: e, icon: t, worded: n, form: r, id: i, class: a, children: o }) {
	let s = lt(), c = i ?? `menu-${s}`, l = M(null), u = (e) => {
		let t = l.current?.getBoundingClientRect();
		if (!t) return;
		let { offsetWidth: n, offsetHeight: r } = e, i = getComputedStyle(e).direction === "rtl" ? t.right - n : t.left, a = t.bottom + gd;
		e.style.left = `${Math.max(_d, Math.min(i, innerWidth - n - _d))}px`, e.style.top = `${a + r > innerHeight - _d ? Math.max(_d, t.top - gd - r) : a}px`;
	};
	return U(b, { children: [U("span", {
		ref: l,
		class: "opener",
		children: U(G, {
			low: !0,
			bare: !!n,
			popovertarget: c,
			...n ? {} : { only: e },
			title: e,
			class: a,
			children: [U(t, { ...n ? {} : { size: "small" } }), n && U("span", {
				class: "word",
				children: e
			})]
		})
	}), U("div", {
		id: c,
		popover: "auto",
		role: "group",
		"aria-label": e,
		class: "menu",
		onToggle: (e) => {
			let t = e.currentTarget;
			t.matches(":popover-open") && (u(t), tf(t));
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
function tf(e) {
	e.contains(document.activeElement) || e.querySelector("[autofocus], input, button")?.focus();
}
var nf = (e) => {
	let t = document.getElementById(e);
	t?.togglePopover() && tf(t);
}, rf = I(null);
async function af(e) {
	try {
		rf.value = await Z("GET", "v1/choices", { token: e });
	} catch (e) {
		e instanceof X && e.status === 404 && (rf.value = null);
	}
	return rf.value !== null;
}
var of = (e) => uf(e, rf.value?.queues.find((t) => t.queue === e)?.title), sf = (e) => uf(e, rf.value?.services.find((t) => t.service === e)?.title), cf = (e) => rf.value?.agents.find((t) => t.agent === e)?.nick || e, lf = (e) => uf(e);
function uf(e, t = e) {
	if (t !== e) return t;
	let n = e.replaceAll("_", " ").trim();
	return n.charAt(0).toLocaleUpperCase() + n.slice(1);
}
// src/staff/parts/Choose.tsx
var df = 50, ff = (e) => e.normalize("NFKD").replace(/\p{M}/gu, "").toLocaleLowerCase().trim();
function pf(e, t) {
	let n = ff(t).split(/\s+/), r = e.filter(({ label: e, hint: t = "", value: r }) => {
		let i = ff(`${e} ${t} ${r}`);
		return n.every((e) => i.includes(e));
	}), [i = ""] = n, a = ff(t), o = ({ label: e }) => ff(e) === a ? 0 : 1, s = ({ label: e }) => +!ff(e).startsWith(i);
	return r.sort((e, t) => o(e) - o(t) || (e.group === t.group ? s(e) - s(t) : 0));
}
var mf = (e, t) => e.find(({ value: e }) => e === t) ?? e.find(({ value: e, label: n }) => [e, n].some((e) => ff(e) === ff(t)));
function hf({ name: e, label: t, choices: n, text: r, onText: i, hint: a, trouble: o }) {
	let s = lt(), c = M(null), l = M(null), u = L(!1), d = L(0), f = L(!1), p = !f.value && mf(n, r) !== void 0, m = pf(n, p ? "" : r).slice(0, df), h = (e) => {
		u.value = e && n.length > 0, d.value = Math.max(0, p ? m.findIndex(({ label: e }) => e === r) : 0);
	}, g = (e) => e === r ? m[d.value] : pf(n, e)[0], _ = (e) => {
		e && i(e.label), f.value = !1, u.value = !1;
	};
	return ot(() => {
		c.current && c.current.value !== r && (c.current.value = r);
	}, [r]), ot(() => {
		let { current: e } = l, { current: t } = c;
		if (!e || !t || (e.togglePopover(u.value), !u.value)) return;
		let n = t.getBoundingClientRect(), r = n.bottom + e.offsetHeight + 8 < innerHeight;
		Object.assign(e.style, {
			left: `${n.left}px`,
			width: `${n.width}px`,
			top: `${r ? n.bottom + 4 : Math.max(8, n.top - e.offsetHeight - 4)}px`
		}), e.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" });
	}), U("div", {
		class: "labelled choose",
		children: [
			U("label", {
				class: "label",
				for: s,
				children: t
			}),
			U("input", {
				ref: c,
				id: s,
				name: e,
				class: "field",
				role: "combobox",
				autocomplete: "off",
				dir: "auto",
				placeholder: a,
				"aria-expanded": u.value,
				"aria-controls": `${s}-list`,
				"aria-autocomplete": "list",
				"aria-activedescendant": u.value && m[d.value] ? `${s}-${d.value}` : void 0,
				"aria-invalid": o ? !0 : void 0,
				"aria-describedby": o ? `${s}-trouble` : void 0,
				onInput: ({ currentTarget: e }) => {
					f.value = !0, i(e.value), h(!0), d.value = 0;
				},
				onClick: () => {
					f.value = !1, h(!0);
				},
				onBlur: () => h(!1),
				onKeyDown: (e) => {
					let t = {
						ArrowDown: 1,
						ArrowUp: -1
					}[e.key];
					if (t) u.value ? d.value = (d.value + t + m.length) % Math.max(1, m.length) : h(!0);
					else if (e.key === "Enter" && u.value && g(e.currentTarget.value)) _(g(e.currentTarget.value));
					else if (e.key === "Escape" && u.value) u.value = !1;
					else return;
					e.preventDefault(), e.stopPropagation();
				}
			}),
			U("div", {
				id: `${s}-list`,
				ref: l,
				popover: "manual",
				role: "listbox",
				"aria-label": t,
				class: "menu choices",
				children: [m.map((e, t) => U("div", {
					id: `${s}-${t}`,
					role: "option",
					tabIndex: -1,
					"aria-selected": t === d.value,
					"data-value": e.value,
					onPointerDown: (e) => e.preventDefault(),
					onClick: () => _(e),
					children: [U("span", {
						class: "cut",
						dir: "auto",
						children: e.label
					}), U("span", {
						class: "soft small-text cut",
						children: e.hint ?? e.group
					})]
				}, e.value + e.group)), m.length === 0 && U("div", {
					tabIndex: -1,
					class: "soft",
					role: "option",
					"aria-selected": "false",
					"aria-disabled": "true",
					children: H("choose.none")
				})]
			}),
			o && U("p", {
				class: "trouble",
				id: `${s}-trouble`,
				role: "alert",
				children: o
			})
		]
	});
}
// src/staff/parts/Dialog.tsx
function gf({ label: e, class: t, onClose: n, children: r }) {
	let i = M(null);
	return j(() => (i.current?.showModal(), () => i.current?.close()), []), U("dialog", {
		ref: i,
		class: t,
		"aria-label": e,
		onClose: n,
		onClick: ({ target: e, currentTarget: t }) => {
			e === t && n();
		},
		children: r
	});
}
// src/talk/composer/keys.ts
function _f(e) {
	return e.key === "Enter" && !e.shiftKey && !e.isComposing && e.keyCode !== 229;
}
// src/talk/composer/typing.ts
var ep = 1e3, tp = 5e3, np = class {
	constructor(e) {
		Y(this, "tell", void 0), Y(this, "last", -1e3), Y(this, "isOn", !1), Y(this, "off", void 0), Y(this, "later", void 0), this.tell = e;
	}
	typed(e) {
		if (!e) return this.stop();
		clearTimeout(this.off), clearTimeout(this.later), this.off = setTimeout(() => this.stop(), tp), this.later = setTimeout(() => this.say(e), Math.max(0, this.last + ep - performance.now()));
	}
	stop() {
		clearTimeout(this.off), clearTimeout(this.later), this.isOn && (this.isOn = !1, this.last = -1e3, this.tell(!1, ""));
	}
	say(e) {
		this.isOn = !0, this.last = performance.now(), this.tell(!0, e);
	}
}, rp = typeof CSS < "u" && CSS.supports?.("field-sizing", "content");
function ip(e) {
	let { draft: t, onSend: n, onTyping: r, onKey: i, before: a, after: o, focus: s } = e, c = M(null), l = M(r);
	l.current = r;
	let u = st(() => new np((e, t) => l.current?.(e, t)), []), d = t.value;
	ot(() => {
		let { current: e } = c;
		e && (e.value !== d && (e.value = d), rp || (e.style.height = "auto", e.style.height = `${e.scrollHeight}px`));
	}, [d]), j(() => (s && !document.activeElement?.closest("[popover]") && c.current?.focus(), () => u.stop()), []);
	let f = () => {
		let e = c.current?.value.trimEnd() ?? "";
		e.trim() && (t.value = "", u.stop(), n(e), c.current?.focus());
	};
	return U("form", {
		id: e.formId,
		class: `composer ${e.class ?? ""}`,
		onSubmit: (e) => {
			e.preventDefault(), f();
		},
		children: [
			a,
			U("textarea", {
				ref: c,
				id: e.id,
				name: e.name ?? "text",
				rows: 1,
				dir: "auto",
				"aria-label": e.label ?? V("write.label"),
				placeholder: e.hint ?? V("write.hint"),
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
					!i?.(e) && _f(e) && (e.preventDefault(), f());
				}
			}),
			o ?? U(G, {
				type: "submit",
				main: !0,
				only: V("write.send"),
				icon: ls,
				class: "send"
			})
		]
	});
}
// src/talk/composer/draft.ts
var ap = new Map(), op = new hc("sessionStorage", "holdfast.tab.");
function sp(e, t) {
	let n = e.prefix + t, r = ap.get(n);
	if (r) return r;
	let i = I(op.get(n) ?? e.get(t) ?? "");
	return ir(() => {
		op.set(n, i.value), i.value ? e.set(t, i.value) : e.remove(t);
	}), ap.set(n, i), i;
}
// src/talk/content/answers.ts
function cp({ type: e, items: t }) {
	return (e === "cards" ? t.flatMap(({ actions: e = [] }) => e.filter(({ url: e }) => !e)) : t).map(({ id: e = "", title: t = "" }) => ({
		id: e,
		title: t
	}));
}
function lp(e, { picked: t = [], values: n = {} }) {
	let r = cp(e).filter(({ id: e }) => t.includes(e)), i = e.items.filter(({ id: e }) => e && n[e]);
	return [...r.length ? [r.map(({ title: e }) => e).join(", ")] : [], ...i.map(({ id: e = "", title: t = "" }) => `${t}: ${n[e]}`)].join("\n");
}
var up = (e) => e.map((e, t) => `${t + 1} ${e}`).join("\n");
function dp(e, { items: t }) {
	let n = new Set(t.map(({ title: e }) => e?.trim().toLowerCase()).filter(Boolean)), r = e.split("\n"), i = (e) => {
		let t = e.trim().toLowerCase();
		return !t || n.has(t) || n.has(t.replace(/^(\d+|[-*•])[.):]?\s*/, ""));
	}, a = r.findLastIndex((e) => !i(e));
	return a < 0 ? e : r.slice(0, a + 1).join("\n");
}
function fp(e, t) {
	let n = [];
	for (let r of e) {
		let e = t(r), i = n.at(-1);
		i?.[0] === e ? i[1].push(r) : n.push([e, [r]]);
	}
	return n;
}
// src/talk/content/Choices.tsx
function pp({ content: e, given: t, pick: n }) {
	let { type: r, items: i, multiple: a, button: o } = e, s = fp(i, ({ section: e = "" }) => e), c = (e) => s.map(([t, n]) => U("div", {
		class: `picks ${r}`,
		...t ? {
			role: "group",
			"aria-label": t
		} : {},
		children: [t && U("b", {
			class: "section",
			children: t
		}), n.map(e)]
	}, t));
	return n ? a ? U("form", {
		class: "rich",
		onSubmit: (e) => {
			e.preventDefault();
			let t = new FormData(e.currentTarget).getAll("picked").map(String);
			t.length && gp(() => n({ picked: t }))(e);
		},
		children: [c((e) => U("label", {
			class: "reply",
			children: [U("input", {
				type: "checkbox",
				name: "picked",
				value: e.id
			}), U(mp, { item: e })]
		}, e.id)), U(G, {
			type: "submit",
			main: !0,
			children: o || V("write.send")
		})]
	}) : U("div", {
		class: "rich",
		children: c((e) => U("button", {
			type: "button",
			class: "reply",
			onClick: gp(() => n({ picked: [e.id ?? ""] })),
			children: [U(mp, { item: e }), U(_o, { turn: !0 })]
		}, e.id))
	}) : U(b, { children: c((e) => U(hp, {
		item: e,
		isPicked: !!t?.picked?.includes(e.id ?? "")
	}, e.id)) });
}
var mp = ({ item: { title: e, text: t } }) => U("span", {
	class: "grow",
	dir: "auto",
	children: [U("b", { children: e }), t && U("span", {
		class: "soft",
		children: t
	})]
});
function hp({ item: e, isPicked: t }) {
	return U("span", {
		class: `reply ${t ? "picked" : ""}`,
		dir: "auto",
		title: e.text,
		children: [t && U(uo, { size: "small" }), e.title]
	});
}
var gp = (e) => ({ currentTarget: t }) => {
	let n = t instanceof Element ? t.closest(".roll") : null;
	e(), n?.focus({ preventScroll: !0 });
};
// src/talk/content/Links.tsx
function _p({ content: e, pictures: t }) {
	return U("div", {
		class: "rich",
		children: e.items.map(({ title: n, text: r, image: i, url: a, file: o }, s) => U("div", {
			class: "slide",
			children: [
				t && U(rm, { url: i ?? (e.type === "media" ? a : void 0) }),
				a ? U(nm, {
					url: a,
					title: n || tm(a)
				}) : U(em, {
					title: n,
					file: o
				}),
				r && U("span", {
					class: "soft",
					dir: "auto",
					children: r
				})
			]
		}, s))
	});
}
var em = ({ title: e, file: t }) => U("span", {
	class: "row",
	"data-file": t,
	children: [U(ds, {}), U("b", {
		dir: "auto",
		children: e
	})]
}), tm = (e) => URL.canParse(e) ? new URL(e).host : e;
function nm({ url: e, title: t }) {
	return /^https:\/\//i.test(e) ? U("a", {
		class: "reply",
		href: e,
		target: "_blank",
		rel: "noopener noreferrer nofollow",
		title: e,
		children: [
			U(os, { size: "small" }),
			U("span", {
				class: "grow",
				dir: "auto",
				children: t
			}),
			U(_o, { turn: !0 })
		]
	}) : U("span", {
		dir: "auto",
		children: t
	});
}
function rm({ url: e }) {
	return !e || !/^https:\/\//i.test(e) ? null : U("img", {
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
var im = {
	email: "email",
	phone: "tel",
	date: "date"
}, am = {
	email: "email",
	phone: "tel"
}, om = ({ at: e = "", minutes: t }) => t ? `${oa(e)} – ${oa(Date.parse(e) + t * 6e4)}` : oa(e), sm = {
	quick_replies: pp,
	list: pp,
	time: function({ content: e, given: t, pick: n }) {
		return U("div", {
			class: "rich",
			children: fp(e.items, ({ at: e = "" }) => ua(e)).map(([e, r]) => U("div", {
				class: "picks times",
				role: "group",
				"aria-label": e,
				children: [U("b", {
					class: "section",
					children: e
				}), r.map((e) => n ? U("button", {
					type: "button",
					class: "reply",
					title: ca(e.at ?? ""),
					onClick: gp(() => n({ picked: [e.id ?? ""] })),
					children: om(e)
				}, e.id) : U(hp, {
					item: { title: om(e) },
					isPicked: !!t?.picked?.includes(e.id ?? "")
				}, e.id))]
			}, e))
		});
	},
	cards: 
	// src/talk/content/Cards.tsx
	function({ content: e, given: t, pick: n, pictures: r }) {
		return U("ul", {
			class: "deck",
			children: e.items.map(({ title: e, text: i, image: a, actions: o = [] }, s) => U("li", {
				class: "slide",
				children: [
					r && U(rm, { url: a }),
					U("b", {
						dir: "auto",
						children: e
					}),
					i && U("span", {
						class: "soft",
						dir: "auto",
						children: i
					}),
					o.map(({ id: e = "", title: r, url: i }) => i ? U(nm, {
						url: i,
						title: r
					}, r) : n ? U("button", {
						type: "button",
						class: "reply",
						onClick: gp(() => n({ picked: [e] })),
						children: r
					}, e) : U(hp, {
						item: { title: r },
						isPicked: !!t?.picked?.includes(e)
					}, e))
				]
			}, s))
		});
	},
	form: function({ content: e, given: t, pick: n }) {
		let { items: r, button: i } = e;
		return n ? U("form", {
			class: "rich slide",
			onSubmit: (e) => {
				e.preventDefault();
				let t = [...new FormData(e.currentTarget)].map(([e, t]) => [e, String(t).trim()]), r = Object.fromEntries(t.filter(([, e]) => e));
				Object.keys(r).length && gp(() => n({ values: r }))(e);
			},
			children: [r.map(({ id: e = "", title: t, text: n, input: r = "text", required: i = !1, choices: a }) => U(ps, {
				name: e,
				label: t,
				hint: n ?? (i ? void 0 : V("form.optional")),
				required: i,
				type: im[r] ?? "text",
				inputMode: r === "number" ? "decimal" : void 0,
				autocomplete: am[r] ?? "on",
				choices: r === "choice" ? a?.map((e) => ({
					value: e,
					label: e
				})) : void 0,
				none: V("form.choose")
			}, e)), U(G, {
				type: "submit",
				main: !0,
				children: i || V("write.send")
			})]
		}) : U("dl", {
			class: "filled",
			children: r.map(({ id: e = "", title: n }) => U("div", { children: [U("dt", {
				dir: "auto",
				children: n
			}), U("dd", {
				dir: "auto",
				children: t?.values?.[e] ?? "…"
			})] }, e))
		});
	},
	link: _p,
	media: _p
};
function cm({ content: e, given: t, pick: n, pictures: r = !1 }) {
	let i = sm[e.type];
	return i ? U(i, {
		content: e,
		given: t,
		pick: n,
		pictures: r
	}) : null;
}
function lm({ event: e, talk: t, customer: n }) {
	let { content: r, seq: i } = e;
	if (!r) return null;
	let a = t.outbox.value.find(({ frame: e, state: t }) => e.answer?.to === i && t !== "refused"), o = t.answers.value.get(i) ?? a?.frame.answer;
	if (!n) return U(cm, {
		content: r,
		given: o
	});
	let s = n === "over" || !!o || r.type === "quick_replies" && t.hasSpokenSince(i);
	return s && ![
		"cards",
		"link",
		"media"
	].includes(r.type) ? null : U(cm, {
		content: r,
		given: o,
		pick: s ? void 0 : (e) => n(lp(r, e), {
			to: i,
			...e
		}),
		pictures: !0
	});
}
// src/talk/files/Attach.tsx
function um({ talk: e, audience: t = "all", low: n = !1 }) {
	let { files: r } = e, i = M(null), a = !!r?.limits.value?.allowed, o = M(t);
	return o.current = t, j(() => void r?.ask(), [r]), j(() => {
		let e = i.current?.closest("section");
		if (r && e && a) return fm(e, (e) => r.add(e, o.current));
	}, [r, a]), !r || !a ? null : U(b, { children: [U("input", {
		ref: i,
		type: "file",
		hidden: !0,
		multiple: !0,
		accept: r.limits.value?.types.join(","),
		onChange: ({ currentTarget: e }) => {
			r.add(e.files ?? [], t), e.value = "";
		}
	}), U(G, {
		bare: !0,
		low: n,
		class: "attach",
		only: V("file.send"),
		icon: ts,
		onClick: () => i.current?.click()
	})] });
}
var dm = (e) => [...e?.files ?? []];
function fm(e, t) {
	let n = new AbortController(), r = (t, r) => e.addEventListener(t, r, { signal: n.signal }), i = (t) => e.classList.toggle("drops", t);
	return r("paste", (e) => {
		let n = dm(e.clipboardData);
		n.length && !e.clipboardData?.types.includes("text/plain") && (e.preventDefault(), t(n));
	}), r("dragover", (e) => {
		e.dataTransfer?.types.includes("Files") && (e.preventDefault(), i(!0));
	}), r("dragleave", (t) => {
		e.contains(t.relatedTarget) || i(!1);
	}), r("drop", (e) => {
		i(!1);
		let n = dm(e.dataTransfer);
		n.length && (e.preventDefault(), t(n));
	}), () => {
		i(!1), n.abort();
	};
}
// src/talk/files/Sendings.tsx
var pm = [
	410,
	413,
	415,
	422
];
function mm({ talk: e }) {
	let { files: t } = e;
	return t?.sending.value.length ? U("div", {
		class: "pending files",
		role: "group",
		"aria-label": V("file.pending"),
		children: t.sending.value.map((t) => U(hm, {
			one: t,
			talk: e
		}, t.id))
	}) : null;
}
function hm({ one: { id: e, file: t, sent: n, audience: r, refusal: i }, talk: a }) {
	let o = z(t.name), s = () => a.files?.drop(e);
	return U("div", {
		class: `message mine last ${i ? "refused" : "sending"} ${r === "all" ? "" : "hushed"}`,
		children: [U("div", {
			class: "what file",
			children: [
				U(ds, { size: "large" }),
				U("span", {
					class: "cut grow",
					dir: "auto",
					children: t.name
				}),
				!i && U(G, {
					bare: !0,
					low: !0,
					class: "drop",
					only: V("file.cancel", { file: o }),
					icon: cs,
					onClick: s
				}),
				!i && U("progress", {
					max: t.size || 1,
					value: n,
					"aria-label": V("file.progress", { file: o })
				})
			]
		}), i ? U("div", {
			class: "why",
			role: "alert",
			children: [
				U("p", { children: na(i) }),
				!pm.includes(i.status ?? 0) && U(G, {
					onClick: () => a.files?.again(e),
					children: V("file.again")
				}),
				U(G, {
					bare: !0,
					onClick: s,
					children: V("talk.throwAway")
				})
			]
		}) : U("span", {
			class: "at",
			children: t.size > 0 && V("file.sent", {
				sent: ea(n),
				all: ea(t.size)
			})
		})]
	});
}
// src/talk/Pending.tsx
function gm({ talk: e, onTakeBack: t, explain: n = na, nameOfWrite: r = () => "", acts: i, id: a }) {
	let o = e.outbox.value.filter(({ frame: e, state: t }) => e.op === "send" || t === "refused" && e.kind !== "read");
	return U("div", {
		class: "pending",
		id: a,
		role: "group",
		"aria-label": V("talk.pending"),
		children: o.map((a) => {
			let o = a.frame.text ?? r(a), s = a.state === "refused";
			return U("div", {
				class: `message mine last ${a.state}`,
				"data-id": a.frame.id,
				children: [
					U("div", {
						class: "what",
						...s ? { tabIndex: 0 } : {},
						children: U("p", {
							class: "text",
							dir: "auto",
							children: a.frame.content ? dp(o, a.frame.content) : o
						})
					}),
					s ? U(_m, {
						entry: a,
						why: n(a.refusal ?? {}),
						talk: e,
						onTakeBack: t
					}) : U("span", {
						class: "at state",
						children: [U(ho, { size: "small" }), V("talk.sending")]
					}),
					i?.(a)
				]
			}, a.frame.id);
		})
	});
}
function _m({ entry: e, why: t, talk: n, onTakeBack: r }) {
	return U("div", {
		class: "why",
		role: "alert",
		children: [
			U("p", { children: t }),
			e.frame.text !== void 0 && U(G, {
				class: "take-back",
				onClick: () => r(n.takeBack(e), e),
				children: V("talk.takeBack")
			}),
			U(G, {
				bare: !0,
				class: "throw-away",
				onClick: () => n.takeBack(e),
				children: V("talk.throwAway")
			})
		]
	});
}
// src/talk/timeline/tell.ts
var eh = {
	empty: "talk.endedEmpty",
	longest_wait: "talk.endedWait",
	idle: "talk.endedIdle"
};
function th(e) {
	return z(e?.nick || V("talk.someone"));
}
var nh = (e, t) => {
	let n = (e, n) => {
		let r = t.party(n);
		return t.isMine(n) || !r || r.role === "flow" ? null : V(e, { name: th(r) });
	};
	switch (e.type) {
		case "joined": return n("talk.joined", e.party.party);
		case "left": return e.reason === "closed" ? null : n("talk.left", e.party);
		case "away": return n("talk.away", e.party);
		case "back": return n("talk.back", e.party);
		case "closed": return V(eh[e.why] ?? "talk.ended");
		case "notice": return e.kind === "nick" ? V("talk.renamed", { name: z(e.nick ?? "") }) : e.kind === "file" ? V("talk.file", {
			name: th(t.party(e.by)),
			file: z(e.name ?? "")
		}) : null;
		default: return null;
	}
}, rh = [
	"image/png",
	"image/jpeg",
	"image/gif",
	"image/webp"
];
function ih({ event: e, talk: t, isGone: n, whisper: r, isStaff: i }) {
	let { name: a = "", bytes: o = 0, mime: s = "", seq: c, by: l, at: u } = e, d = t.isMine(l), f = L(!1), p = d ? V("talk.you") : th(t.party(l)), m = () => t.files?.link(c).then(({ url: e }) => location.assign(`${e}?download=1`), () => f.value = !0), h = rh.includes(s) && !!t.files && !f.value;
	return U("div", {
		class: `message shared last ${r ? "whisper" : d ? "mine" : "theirs"}`,
		"data-seq": c,
		"data-id": e.id,
		children: [
			r && U(fo, {}),
			!r && !d && U(ms, {
				name: t.party(l)?.nick ?? "",
				ours: !0
			}),
			U("div", {
				class: `what ${h && !n ? "picture" : "file"}`,
				children: [
					r ? U("b", { children: r }) : U("span", {
						class: "unseen",
						children: [p, ": "]
					}),
					n ? U("p", {
						class: "soft",
						children: V("file.gone", { file: z(a) })
					}) : h ? U(ah, {
						seq: c,
						name: a,
						talk: t,
						onTrouble: () => f.value = !0
					}) : U("button", {
						type: "button",
						class: "open",
						onClick: m,
						disabled: !t.files,
						children: [
							U(ds, { size: "large" }),
							U("span", {
								class: "cut",
								dir: "auto",
								children: a
							}),
							U("span", {
								class: "soft",
								children: ea(o)
							}),
							t.files && U(ss, {}),
							t.files && U("span", {
								class: "unseen",
								children: V("file.save")
							})
						]
					}),
					f.value && !n && U("p", {
						class: "trouble",
						children: V("file.trouble")
					})
				]
			}),
			U("span", {
				class: "at",
				children: [!n && t.files && (d || i) && U(oh, {
					seq: c,
					name: a,
					talk: t
				}), U("time", {
					dateTime: u,
					title: ca(u),
					children: oa(u)
				})]
			})
		]
	});
}
function ah({ seq: e, name: t, talk: n, onTrouble: r }) {
	let i = L(""), a = L(0), o = (t) => n.files?.link(e, t).then((e) => i.value = e.url, r);
	return j(() => void o(!1), [e]), U("a", {
		href: i.value || void 0,
		target: "_blank",
		rel: "noopener noreferrer",
		"aria-label": V("file.open", { file: z(t) }),
		children: U("img", {
			src: i.value || void 0,
			alt: t,
			onError: () => {
				i.value && (a.value += 1, a.value > 1 ? r() : o(!0));
			}
		})
	});
}
function oh({ seq: e, name: t, talk: n }) {
	let r = L(!1), i = () => {
		r.value && n.files?.remove(e).catch(() => r.value = !1), r.value = !0;
	};
	return r.value ? U(G, {
		low: !0,
		class: "remove",
		onClick: i,
		onBlur: () => r.value = !1,
		children: V("file.sure")
	}) : U(G, {
		bare: !0,
		low: !0,
		class: "remove",
		only: V("file.remove", { file: z(t) }),
		icon: cs,
		onClick: i
	});
}
// src/talk/timeline/Day.tsx
var sh = I(Date.now());
setInterval(() => {
	new Date().getDate() !== new Date(sh.value).getDate() && (sh.value = Date.now());
}, 3e4);
function ch({ at: e }) {
	return U("p", {
		class: "day",
		children: ua(e, sh.value)
	});
}
// src/talk/timeline/Message.tsx
function lh({ event: e, talk: t, original: n, shown: r = e.text }) {
	let i = n && t.originals.value.get(e.seq);
	return U(b, { children: [U("p", {
		class: "text",
		dir: "auto",
		children: i ? i.text : r
	}), i && U("p", {
		class: "original",
		children: n(i.until)
	})] });
}
var uh = ({ at: e }) => U("time", {
	dateTime: e,
	title: ca(e),
	children: oa(e)
});
function dh({ row: e, talk: t, customer: n, whisper: r, original: i }) {
	let { event: a, mine: o, last: s } = e;
	if (r !== null) return U(ph, {
		event: a,
		to: r,
		talk: t,
		original: i
	});
	let c = t.parties.value.get(a.by ?? 0), l = a.type === "message" ? a.content : void 0, u = a.type === "message" && U(lm, {
		event: a,
		talk: t,
		customer: n
	}), d = !c || c.role === "bot" || c.role === "flow";
	return U("div", {
		class: `message ${o ? "mine" : `theirs ${!c || c.role === "flow" ? "system" : c.role}`} ${s ? "last" : ""}`,
		"data-seq": a.seq,
		"data-id": a.id,
		children: [
			!o && (s ? U(ms, {
				name: c?.nick ?? "",
				ours: !d,
				...d ? { icon: us } : {}
			}) : U("span", { class: "face none" })),
			U("div", {
				class: "what",
				children: [
					U("span", {
						class: "unseen",
						children: [o ? V("talk.you") : th(c), ": "]
					}),
					U(lh, {
						event: a,
						talk: t,
						original: i,
						shown: l ? dp(a.text, l) : a.text
					}),
					!n && u
				]
			}),
			n && u,
			U("span", {
				class: "at",
				children: [o && U(fh, {
					seq: a.seq,
					talk: t
				}), U(uh, { at: a.at })]
			})
		]
	});
}
function fh({ seq: e, talk: t }) {
	let n = t.read.value >= e;
	return U(b, { children: [U(n ? mo : uo, { size: "small" }), U("span", {
		class: "mark",
		children: V(n ? "talk.read" : "talk.sent")
	})] });
}
function ph({ event: e, to: t, ...n }) {
	return U("div", {
		class: `message whisper ${e.type}`,
		"data-seq": e.seq,
		"data-id": e.id,
		children: [
			U(fo, {}),
			U("div", {
				class: "what",
				children: [U("b", { children: t }), U(lh, {
					event: e,
					...n
				})]
			}),
			U("span", {
				class: "at",
				children: U(uh, { at: e.at })
			})
		]
	});
}
function mh({ event: e, talk: t }) {
	let n = e.url ?? "";
	return U("p", {
		class: "event",
		"data-seq": e.seq,
		children: [
			V("talk.shared", { name: t.isMine(e.by) ? V("talk.you") : th(t.parties.value.get(e.by ?? 0)) }),
			" ",
			/^https?:\/\//i.test(n) ? U("a", {
				href: n,
				target: "_blank",
				rel: "noopener noreferrer nofollow",
				dir: "auto",
				children: n
			}) : U("span", {
				dir: "auto",
				children: n
			})
		]
	});
}
// src/talk/timeline/rows.ts
var hh = (e) => `e${e.seq}`;
function gh(e, { talk: t, tell: n, unread: r }) {
	let i = [], a = new Set(e.flatMap((e) => e.type === "file_gone" ? [e.of] : [])), o;
	for (let s of e) {
		let e = _h(s, t, n, a);
		e && (o && la(o.at, s.at) === 0 || i.push({
			kind: "day",
			key: `d${s.seq}`,
			at: s.at
		}), r !== void 0 && s.seq >= r && (o?.seq ?? 0) < r && i.push({
			kind: "new",
			key: "new"
		}), eg(i.at(-1), e), i.push(e), o = s);
	}
	return i;
}
function _h(e, t, n, r) {
	if (e.type === "message" || e.type === "note") return {
		kind: "message",
		key: hh(e),
		event: e,
		mine: t.isMine(e.by),
		last: !0
	};
	if (e.type === "notice" && e.kind === "url") return {
		kind: "link",
		key: hh(e),
		event: e
	};
	if (e.type === "notice" && e.here) return {
		kind: "file",
		key: hh(e),
		event: e,
		isGone: r.has(e.seq)
	};
	let i = n(e);
	return i === null ? null : {
		kind: "line",
		key: hh(e),
		event: e,
		text: i
	};
}
function eg(e, t) {
	if (e?.kind !== "message" || t.kind !== "message") return;
	let n = e.event.by === t.event.by && e.event.audience === t.event.audience, r = Date.parse(t.event.at) - Date.parse(e.event.at) < 6e4;
	n && r && (e.last = !1);
}
// src/talk/timeline/Timeline.tsx
var tg = 120, ng = 80;
function rg({ talk: e, tell: t = nh, whisper: n, original: r, customer: i, unread: a, id: o, children: s }) {
	let c = M(null), l = M(!0), u = M(0), d = M(0), f = L(tg), p = st(() => _n(() => (e.parties.value, gh(e.events.value, {
		talk: e,
		tell: (n) => t(n, e),
		unread: a
	}))), [
		e,
		t,
		a
	]), m = p.value.slice(-f.value), h = m.length < p.value.length, g = () => {
		let { current: e } = c;
		e && l.current && (e.scrollTop = e.scrollHeight);
	}, _ = () => {
		let { current: e } = c;
		e && h && (d.current = e.scrollHeight - e.scrollTop, f.value += tg);
	};
	return ot(() => {
		c.current && d.current && (c.current.scrollTop = c.current.scrollHeight - d.current), d.current = 0;
	}, [f.value]), ot(g), j(() => {
		let { current: e } = c;
		if (!e) return;
		let t = new ResizeObserver(g);
		t.observe(e);
		for (let n of e.children) t.observe(n);
		return () => t.disconnect();
	}, []), U("section", {
		class: "roll",
		ref: c,
		onScroll: () => {
			let { current: e } = c;
			if (!e) return;
			let t = e.scrollTop < u.current;
			u.current = e.scrollTop;
			let n = e.scrollHeight - e.scrollTop - e.clientHeight < ng;
			l.current = n || l.current && !t, e.scrollTop < ng ? _() : l.current && f.value > tg && (f.value = tg);
		},
		tabIndex: 0,
		role: "group",
		"aria-label": V("talk.messages"),
		children: U("div", {
			class: "flow",
			children: [
				h && U("button", {
					type: "button",
					class: "button bare earlier",
					onClick: _,
					children: V("talk.earlier")
				}),
				U("div", {
					class: "log",
					id: o,
					role: "log",
					"aria-label": V("talk.messages"),
					"aria-relevant": "additions",
					children: m.map((t) => U(ig, {
						row: t,
						talk: e,
						whisper: n,
						original: r,
						customer: i
					}, t.key))
				}),
				s
			]
		})
	});
}
function ig({ row: e, talk: t, whisper: n, original: r, customer: i }) {
	switch (e.kind) {
		case "day": return U(ch, { at: e.at });
		case "new": return U("p", {
			class: "fresh",
			children: V("talk.new")
		});
		case "line": return U("p", {
			class: `event ${e.event.type}`,
			"data-seq": e.event.seq,
			children: e.text
		});
		case "link": return U(mh, {
			event: e.event,
			talk: t
		});
		case "file": return U(ih, {
			event: e.event,
			isGone: e.isGone,
			talk: t,
			isStaff: !!n,
			whisper: n?.(e, t) ?? null
		});
		case "message": return U(dh, {
			row: e,
			talk: t,
			customer: i,
			whisper: n?.(e, t) ?? null,
			original: r
		});
	}
}
// src/talk/Writing.tsx
function ag({ talk: e }) {
	return U("div", {
		class: "writing",
		children: [...e.writing.value].map(([t, n]) => {
			let r = e.parties.value.get(t);
			return U("div", {
				class: "message theirs last",
				children: [U(ms, {
					name: r?.nick ?? "",
					ours: r?.role !== "customer"
				}), U("div", {
					class: "what",
					children: [U("span", {
						class: "unseen",
						children: V("talk.typing", { name: th(r) })
					}), n ? U("span", {
						class: "preview",
						dir: "auto",
						children: n
					}) : U("span", {
						class: "dots",
						"aria-hidden": "true",
						children: [
							U("i", {}),
							U("i", {}),
							U("i", {})
						]
					})]
				})]
			}, t);
		})
	});
}
// src/talk/staff.ts
var og = (e, t) => {
	switch (e.type) {
		case "queued": return H("event.queued", { queue: e.queue });
		case "offered": return H("event.offered", { agent: e.agent });
		case "assigned": return H("event.assigned", { agent: e.agent });
		case "concluded": return H("event.concluded", { agent: e.agent });
		case "transferred": return H("event.transferred", { to: e.to?.agent ?? e.to?.queue ?? "" });
		case "disposition": return H("event.disposition", { code: e.code });
		case "data": return H("event.data", { data: sg(e.set) });
		case "idle_alert": return H("event.idle");
		case "stopped": return H("event.stopped");
		default: return nh(e, t);
	}
}, sg = (e = {}) => Object.entries(e).map(([e, t]) => `${e} = ${z(String(t))}`).join(", "), cg = (e) => H("talk.original", { time: oa(e) });
function lg(e, t) {
	let n = th(t.party(e.by));
	return e.type === "note" ? H("event.note") : typeof e.audience == "object" ? H("event.toOne", {
		name: n,
		only: th(t.party(e.audience.only))
	}) : e.audience === "staff" ? H("event.toColleagues", { name: n }) : e.audience === "supervisors" ? H("event.toSupervisors", { name: n }) : null;
}
// src/staff/record.ts
async function ug(e, t = "") {
	let { events: n } = await Z("GET", `v1/records/${e}/transcript${t && `?through=${t}`}`, {
		token: $.peek()?.token ?? "",
		limit: 6e4
	}), r = new pu({
		session: e,
		store: new hc("sessionStorage", "holdfast.past."),
		isMe: (e) => e.agent === $.peek()?.agent,
		token: () => $.peek()?.token ?? "",
		carry: () => {},
		renew: () => {}
	});
	for (let e of n) r.hear({ event: e });
	return r;
}
// src/staff/tell.ts
function dg(e) {
	switch (e.type) {
		case "queued": return {
			...e,
			queue: of(e.queue)
		};
		case "offered":
		case "assigned":
		case "concluded": return {
			...e,
			agent: cf(e.agent)
		};
		case "transferred": {
			let { agent: t, queue: n } = e.to;
			return {
				...e,
				to: t ? { agent: cf(t) } : { queue: of(n ?? "") }
			};
		}
		case "disposition": return {
			...e,
			code: lf(e.code)
		};
		default: return e;
	}
}
var fg = ["offered", "assigned"], pg = (e, t) => fg.includes(e.type) ? null : og(dg(e), t);
// src/staff/address.ts
function mg() {
	let e = [...new URLSearchParams(location.search)].filter(([, e]) => e !== "");
	return Object.fromEntries(e);
}
var hg = I(mg());
addEventListener("popstate", () => hg.value = mg());
function gg(e, { step: t = !1 } = {}) {
	let n = Object.entries({
		...hg.peek(),
		...e
	}).filter(([, e]) => e !== ""), r = new URLSearchParams(n).toString(), i = `${location.pathname}${r && `?${r}`}`;
	t ? history.pushState(null, "", i) : history.replaceState(null, "", i), hg.value = Object.fromEntries(n);
}
export { gs as $, ir as $t, ed as A, ls as At, dl as B, aa as Bt, af as C, lo as Ct, ef as D, rs as Dt, sf as E, io as Et, _l as F, sa as Ft, ll as G, R as Gt, el as H, V as Ht, nu as I, ua as It, X as J, L as Jt, ol as K, li as Kt, pl as L, la as Lt, lu as M, ga as Mt, iu as N, U as Nt, nf as O, es as Ot, ru as P, pa as Pt, J as Q, _n as Qt, fl as R, da as Rt, rf as S, as as St, lf as T, is as Tt, _c as U, B as Ut, hl as V, oa as Vt, $ as W, z as Wt, rc as X, an as Xt, Z as Y, ri as Yt, Y as Z, nn as Zt, _f as _, to as _t, cg as a, b as an, ps as at, mf as b, co as bt, rg as c, us as ct, um as d, ho as dt, I as en, K as et, cm as f, cs as ft, ip as g, ds as gt, sp as h, po as ht, ug as i, j as in, ms as it, gu as j, ao as jt, fd as k, so as kt, gm as l, uo as lt, up as m, ss as mt, hg as n, ct as nn, _s as nt, lg as o, D as on, oo as ot, dp as p, ro as pt, hc as q, oi as qt, pg as r, M as rn, G as rt, ag as s, fs as st, gg as t, st as tn, q as tt, mm as u, ts as ut, gf as v, fo as vt, of as w, _o as wt, cf as x, go as xt, hf as y, ns as yt, ml as z, ca as zt };
