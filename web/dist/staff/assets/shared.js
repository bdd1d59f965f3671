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
		for (var t, n, s, c, l, u, f, p = 1; r.length;) if (e.__k && e.__k(), r.length > p && r.sort(o), t = r.shift(), p = r.length, t && 8 & t.__g && (l = t.__P) && (c = (n = t.__v).__e, u = [], f = [], (s = _({ constructor: d }, n)).__v = n.__v + 1, e.vnode && e.vnode(s), E(l, s, n, t.__n, l.namespaceURI, 32 & n.__u ? [c] : null, u, c || ee(n), 32 & n.__u, f), s.__v = n.__v, s.__.__k[s.__i] = s, le(u, s, f), n.__ = n.__e = null, s.__e != c)) for (; (s = s.__) && s.__c && !s.props.__P;) s.__e = null, s.__k.some(function(e) {
			return e && (s.__e = e.__e);
		});
	} finally {
		(a = r.length) && (i || queueMicrotask)(w);
	}
}
function te(e, t, n, r, i, a, o, s, c, l, u) {
	var d, m, g, _, v, y, b, x = r.__k || p;
	for (h(t) || (t = [t]), c = T(n, t, x, c, y = t.length), d = 0; d < y; d++) (g = n.__k[d]) != null && (m = ~g.__i && x[g.__i] || f, g.__i = d, b = E(e, g, m, i, a, o, s, c, l, u), _ = g.__e, (m.ref != g.ref || 8 & m.__u) && (m.ref && D(m.ref, null, g, m), g.ref && u.push(g.ref, g.__c || _, g)), v ||= _, !(4 & g.__u) || g.__v && c && c == m.__e && typeof g.type == "function" ? typeof g.type == "function" && b !== void 0 ? c = b : _ && (c = _.nextSibling) : c = ne(g, c, e, !m.__v), m.__ && (m.__ = m.__e = null), g.__u &= -21);
	return n.__e = v, c;
}
function T(e, t, n, r, i) {
	var a, o, s, c, l, u, f, p, m, g = n.length, _ = g, v = 0, y = 0, S = e.__k = Array(i);
	for (a = 0; a < i; a++) (o = t[a]) != null && typeof o != "boolean" && typeof o != "function" ? (typeof o != "object" || o.constructor === String ? o = S[a] = b(null, o) : h(o) ? o = S[a] = b(x, { children: o }) : o.constructor === d && o.__b ? o = S[a] = b(o.type, o.props, o.key, o.ref, o.__v) : S[a] = o, c = a + v, o.__ = e, o.__b = e.__b + 1, s = null, ~(l = o.__i = re(o, n, c, _)) && (_--, (s = n[l]) && (s.__u |= 2)), s && s.__v ? (o.__u |= 16, l == c - 1 ? v-- : l == c + 1 ? v++ : l != c && (l > c ? v-- : v++, y = 1)) : (~l || (i > g ? v-- : i < g && v++), typeof o.type != "function" && (o.__u |= 4))) : S[a] = null;
	if (y) {
		for (u = [], f = [], a = 0; a < i; a++) if ((o = S[a]) && 16 & o.__u) {
			for (v = 0, p = u.length; v < p;) u[m = v + p >> 1] < o.__i ? v = m + 1 : p = m;
			u[v] = o.__i, f[a] = v + 1;
		}
		for (v = u.length; a--;) f[a] && (f[a] == v ? v-- : S[a].__u |= 4);
	}
	if (_) for (a = 0; a < g; a++) !(s = n[a]) || 2 & s.__u || (s.__e == r && (r = ee(s)), de(s, s));
	return r;
}
function ne(e, t, n, r) {
	var i, a, o, s, c;
	if (typeof e.type == "function") {
		if (e.props.__P) return t;
		if (i = e.__k) for (a = 0; a < i.length; a++) (o = i[a]) && (o.__ = e, t = ne(o, t, n, !1));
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
	} else if (t[0] == "o" && t[1] == "n") typeof n != "function" && (n = null), (e.__e ||= {})[t] = n, n && typeof r == "function" || (o = u[t] || (u[t] = oe(t)), (e.__a ||= {})[t] = l, a = t != (t = t.replace(c, "$1")), (t = t.slice(2))[0] < "a" && (t = t.toLowerCase()), n ? e.addEventListener(t, o, a) : e.removeEventListener(t, o, a));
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
function oe(t) {
	return function(n) {
		var r = this.__e;
		if (r) {
			if (r = r[t], n[s] == null) n[s] = l++;
			else if (n[s] < this.__a[t]) return;
			return r(e.event ? e.event(n) : n);
		}
	};
}
function E(t, n, r, i, a, o, s, c, l, u) {
	var f, m, h, g, y, b, C, w, T, ne, re, ie, ae, oe, E, le, D, pe, O = n.type;
	if (n.constructor !== d) return null;
	128 & r.__u && (l = 32 & r.__u, f = r.__c.__z) && (n.__u |= l, m = o = [], f.nodeType == 8 ? c = se(f, o) : o.push(f), c = o[0] || c), (f = e.__b) && f(n);
	e: if (typeof O == "function") {
		h = s.length;
		try {
			if (w = n.props, T = (f = O.prototype) && f.render, ne = (f = O.contextType) && i[f.__c], re = f ? ne ? ne.props.value : f.__ : i, (g = r.__c) ? (n.__c = g, 2 & g.__g && (g.__g |= 1)) : (T ? n.__c = g = new O(w, re) : (n.__c = g = new S(w, re), g.constructor = O, g.render = fe), ne && ne.sub(g), g.state || (g.state = {}), g.__n = i, g.__g |= 8, g.__h = [], g.__k = []), T && (g.__s || (g.__s = g.state), O.getDerivedStateFromProps && (g.__s == g.state && (g.__s = _({}, g.__s)), _(g.__s, O.getDerivedStateFromProps(w, g.__s)))), y = g.props, b = g.state, g.__v = n, r.__c) {
				if (w !== y && T && !O.getDerivedStateFromProps && g.componentWillReceiveProps && g.componentWillReceiveProps(w, re), n.__v == r.__v && !(8 & g.__g) || !(4 & g.__g) && g.shouldComponentUpdate && !1 === g.shouldComponentUpdate(w, g.__s, re)) {
					n.__v != r.__v && (g.props = w, g.state = g.__s, g.__g &= -9), n.__e = r.__e, n.__k = r.__k, n.__k.some(function(e) {
						e && (e.__ = n);
					}), p.push.apply(g.__h, g.__k), g.__k = [], g.__h.length && s.push(g), c = ee(r);
					break e;
				}
				g.componentWillUpdate && g.componentWillUpdate(w, g.__s, re), T && g.componentDidUpdate && g.__h.push(function() {
					g.componentDidUpdate(y, b, C);
				});
			} else T && !O.getDerivedStateFromProps && g.componentWillMount && g.componentWillMount(), T && g.componentDidMount && g.__h.push(g.componentDidMount);
			g.context = re, g.props = w, g.__P = t, g.__g &= -5, ie = e.__r, ae = T ? 1 : 25;
			do
				g.__g &= -9, ie && ie(n), f = g.render(g.props, g.state = g.__s, g.context);
			while (8 & g.__g && --ae);
			T && (p.push.apply(g.__h, g.__k), g.__k = []), g.state = g.__s, g.getChildContext && (i = _({}, i, g.getChildContext())), T && r.__c && g.getSnapshotBeforeUpdate && (C = g.getSnapshotBeforeUpdate(y, b)), oe = f && f.type === x && f.key == null ? f.props.children : f, w.__P && (f = c, a = (t = w.__P).namespaceURI, l = o = null, r.props && r.props.__P != t && (r.__k.some(function(e) {
				e && de(e, e);
			}), r.__k = null), c = r.__k && ee(r, 0)), c = te(t, oe, n, r, i, a, o, s, c, l, u), w.__P && (n.__e = null, c = f), n.__u &= -161, m && m.some(v), g.__h.length && s.push(g), 1 & g.__g && (g.__g &= -4);
		} catch (t) {
			if (s.length = h, n.__v = null, l || o) {
				if (t && t.then) {
					if (n.__u |= 128 | l, o) {
						for (~(D = o.indexOf(c || void 0)) || (D = o.length); (pe = o[D - 1]) && pe.nodeType == 8;) D--;
						for (; D < o.length; D++) if (pe = o[D]) {
							if (o[D] = null, E) {
								if (pe == le) break;
							} else {
								if (pe.nodeType != 8) break;
								pe.data.startsWith("$s") && (le = se(E = pe));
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
	} else c = n.__e = ue(r.__e, n, r, i, a, o, s, l, u, t);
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
function le(t, n, r) {
	for (var i = 0; i < r.length;) D(r[i++], r[i++], r[i++]);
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
function ue(t, n, r, i, a, o, s, c, l, u) {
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
		for (d in C) y = C[d], d == "dangerouslySetInnerHTML" ? h = y : d == "children" || d in w || d == "value" && "defaultValue" in w || d == "checked" && "defaultChecked" in w || ae(t, d, null, y, a);
		for (d in w) y = w[d], d == "children" ? _ = y : d == "dangerouslySetInnerHTML" ? p = y : d == "value" ? b = y : d == "checked" ? x = y : c && typeof y != "function" || C[d] === y || ae(t, d, y, C[d], a);
		p ? (c || h && (p.__html == h.__html || p.__html == t.innerHTML) || (t.innerHTML = p.__html), n.__k = []) : (h && (t.textContent = ""), (T == "foreignObject" || a == "http://www.w3.org/1998/Math/MathML" && m.test(T)) && (a = "http://www.w3.org/1999/xhtml"), te(u, _, n, r, i, a, o, s, o ? o[0] : r.__k && ee(r, 0), c, l), o && o.some(v)), c && T != "textarea" || (d = "value", T == "progress" && b == null ? t.removeAttribute(d) : b == null || b === t[d] && (T != "progress" || b) || ae(t, d, b, C[d], a), d = "checked", x != null && x != t[d] && ae(t, d, x, C[d], a));
	} else C === w || c && t.data == w || (t.data = w);
	return t;
}
function D(t, n, r, i) {
	try {
		typeof t == "function" ? n ? n.__x = t(n) || 1 : (i &&= i.__c || i.__e) && (n = i.__x) && (i.__x = null, typeof n == "function" ? n() : t(null)) : t.current = n;
	} catch (t) {
		e.__e(t, r);
	}
}
function de(t, n, r) {
	var i, a, o, s;
	if (e.unmount && e.unmount(t), !(i = t.ref) || i.current && i.current != t.__e || D(i, null, n, t), i = t.__c) {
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
function pe(t, n) {
	var r, i, a, o;
	e.__ && e.__(t, n), n.nodeType == 9 && (n = n.documentElement), i = (r = t && 32 & t.__u) ? null : n.__k, n.__k = b(x, { children: [t] }), a = [], o = [], E(n, n.__k, i || f, f, n.namespaceURI, i ? null : n.firstChild ? g.call(n.childNodes) : null, a, i ? i.__e : n.firstChild, r, o), le(a, n.__k, o), n.__k.props.children = null;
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
// src/words/customer/en.ts
var O = {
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
}, me, k, he, ge = Object.is, _e = 0, et = [], tt = [], A = e, nt = A.__r, rt = A.diffed, it = A.__c, at = A.unmount;
function ot(e) {
	var t = me++;
	A.__h && A.__h(k, t, _e || e), _e = 0;
	var n = k.__H || (k.__H = {
		__: [],
		__h: []
	});
	return n.__[t] || (n.__[t] = {});
}
function j(e, t) {
	var n = ot(3);
	!A.__s && _t(n.__H, t) && (n.__P = !0, n.__ = e, n.u = t, k.__H.__h.push(n));
}
function st(e, t) {
	var n = ot(4);
	!A.__s && _t(n.__H, t) && (n.__P = !1, n.__ = e, n.u = t, k.__h.push(n));
}
function M(e) {
	return _e = 5, N(function() {
		return { current: e };
	}, []);
}
function N(e, t) {
	var n = ot(7);
	return _t(n.__H, t) && (n.__ = e(), n.__H = t), n.__;
}
function ct(e, t) {
	return _e = 8, N(function() {
		return e;
	}, t);
}
function lt() {
	for (var e = ot(11), t = k.__v; !e.__;) {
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
	}; t = tt.shift();) r();
	tt = n;
}
function dt() {
	var e;
	do
		for (ut(1); e = et.shift();) {
			var t = e.__H;
			if (e.__P && t) try {
				t.__h.some(ht), t.__h.some(gt), t.__h = [];
			} catch (n) {
				t.__h = [], A.__e(n, e.__v);
			}
		}
	while (tt.length);
}
A.__k = ut, A.__r = function(e) {
	nt && nt(e);
	var t = e.__c, n = t.__H;
	n && (k == t ? t.__h = [] : (n.__h.some(ht), n.__h.some(gt)), n.__h = [], n.__.some(function(e) {
		e.__N && (e.__ = e.__N), e.u = e.__N = void 0;
	})), k = t, me = 0;
}, A.diffed = function(e) {
	rt && rt(e);
	var t = e.__c;
	t && t.__H && (t.__H.__h.length && mt(et.push(t)), t.__H.__.some(function(e) {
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
	}), it && it(e, t);
}, A.unmount = function(e) {
	at && at(e);
	var t, n, r = e.__c;
	r && r.__H && (r.__H.__.some(function(r) {
		try {
			if (r.__P && r.__c) {
				if (n === void 0) {
					for (n = e.__; n && (!n.__c || !n.__c.__P);) n = n.__;
					n &&= n.__c;
				}
				r.__P = n, mt(tt.push(r));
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
	e != 1 && he == A.requestAnimationFrame || ((he = A.requestAnimationFrame) || pt)(dt);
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
		return !ge(t, e[n]);
	});
}
// node_modules/@preact/signals-core/dist/signals-core.module.js
var en = Symbol.for("preact-signals");
function tn() {
	if (sn > 1) sn--;
	else {
		var e, t = !1;
		for ((function() {
			var e = dn;
			for (dn = void 0; e !== void 0;) {
				var t = e.S;
				if (t.v === e.v) for (var n = t.t; n !== void 0; n = n.x) n.i === e.i && (n.i = t.i);
				e = e.o;
			}
		})(); on !== void 0;) {
			var n = on;
			for (on = void 0, cn++; n !== void 0;) {
				var r = n.u;
				if (n.u = void 0, n.f &= -3, !(8 & n.f) && mn(n)) try {
					n.c();
				} catch (n) {
					t ||= (e = n, !0);
				}
				n = r;
			}
		}
		if (cn = 0, sn--, t) throw e;
	}
}
function nn(e) {
	if (sn > 0) return e();
	un = ++ln, sn++;
	try {
		return e();
	} finally {
		tn();
	}
}
var rn, P = void 0;
function an(e) {
	var t = P, n = rn;
	rn = P = void 0;
	try {
		return e();
	} finally {
		P = t, rn = n;
	}
}
var on = void 0, sn = 0, cn = 0, ln = 0, un = 0, dn = void 0, fn = 0;
function pn(e) {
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
	return ar(function() {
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
		var e = pn(this);
		return e !== void 0 && (e.i = this.i), this.v;
	},
	set: function(e) {
		if (e !== this.v) {
			if (cn > 100) throw Error("Cycle detected");
			{
				let e = this;
				sn !== 0 && cn === 0 && e.l !== un && (e.l = un, dn = {
					S: e,
					v: e.v,
					i: e.i,
					o: dn
				});
			}
			this.v = e, this.i++, fn++, sn++;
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
function mn(e) {
	for (var t = e.s; t !== void 0; t = t.n) if (t.S.i !== t.i || !t.S.h() || t.S.i !== t.i) return !0;
	return !1;
}
function hn(e) {
	for (var t = e.s; t !== void 0; t = t.n) {
		var n = t.S.n;
		if (n !== void 0 && (t.r = n), t.S.n = t, t.i = -1, t.n === void 0) {
			e.s = t;
			break;
		}
	}
}
function gn(e) {
	for (var t = e.s, n = void 0; t !== void 0;) {
		var r = t.p;
		t.i === -1 ? (t.S.U(t), r !== void 0 && (r.n = t.n), t.n !== void 0 && (t.n.p = r)) : n = t, t.S.n = t.r, t.r !== void 0 && (t.r = void 0), t = r;
	}
	e.s = n;
}
function _n(e, t) {
	F.call(this, void 0, t), this.x = e, this.s = void 0, this.g = fn - 1, this.f = 4;
}
_n.prototype = new F(), _n.prototype.h = function() {
	if (this.f &= -3, 1 & this.f) return !1;
	if ((36 & this.f) == 32 || (this.f &= -5, this.g === fn)) return !0;
	if (this.g = fn, this.f |= 1, this.i > 0 && !mn(this)) return this.f &= -2, !0;
	var e = P;
	try {
		hn(this), P = this;
		var t = this.x();
		(16 & this.f || this.v !== t || this.i === 0) && (this.v = t, this.f &= -17, this.i++);
	} catch (e) {
		this.v = e, this.f |= 16, this.i++;
	}
	return P = e, gn(this), this.f &= -2, !0;
}, _n.prototype.S = function(e) {
	if (this.t === void 0) {
		this.f |= 36;
		for (var t = this.s; t !== void 0; t = t.n) t.S.S(t);
	}
	F.prototype.S.call(this, e);
}, _n.prototype.U = function(e) {
	if (this.t !== void 0 && (F.prototype.U.call(this, e), this.t === void 0)) {
		this.f &= -33;
		for (var t = this.s; t !== void 0; t = t.n) t.S.U(t);
	}
}, _n.prototype.N = function() {
	if (!(2 & this.f)) {
		this.f |= 6;
		for (var e = this.t; e !== void 0; e = e.x) e.t.N();
	}
}, Object.defineProperty(_n.prototype, "value", { get: function() {
	if (1 & this.f) throw Error("Cycle detected");
	var e = pn(this);
	if (this.h(), e !== void 0 && (e.i = this.i), 16 & this.f) throw this.v;
	return this.v;
} });
function er(e, t) {
	return new _n(e, t);
}
function tr(e) {
	var t = e.j;
	if (e.j = void 0, typeof t == "function") {
		sn++;
		var n = P;
		P = void 0;
		try {
			t();
		} catch (t) {
			throw e.x = void 0, e.f &= -2, e.f |= 8, nr(e), t;
		} finally {
			P = n, tn();
		}
	}
}
function nr(e) {
	for (var t = e.s; t !== void 0; t = t.n) t.S.U(t);
	e.s = void 0, tr(e);
}
function rr(e) {
	if (P !== this) throw Error("Out-of-order effect");
	gn(this), P = e, this.f &= -2;
	try {
		8 & this.f && nr(this);
	} finally {
		tn();
	}
}
function ir(e, t) {
	this.x = e, this.j = void 0, this.s = void 0, this.u = void 0, this.f = 32, this.name = t?.name, rn && rn.push(this);
}
ir.prototype.c = function() {
	var e = this.S();
	try {
		if (8 & this.f || this.x === void 0) return;
		var t = this.x();
		typeof t == "function" && (this.j = t);
	} finally {
		e();
	}
}, ir.prototype.S = function() {
	if (1 & this.f) throw Error("Cycle detected");
	this.f |= 1, this.f &= -9, tr(this), hn(this), sn++;
	var e = P;
	return P = this, rr.bind(this, e);
}, ir.prototype.N = function() {
	2 & this.f || (this.f |= 2, this.u = on, on = this);
}, ir.prototype.d = function() {
	this.x = void 0, this.f |= 8, 1 & this.f || nr(this);
}, ir.prototype.dispose = function() {
	this.d();
};
function ar(e, t) {
	var n = new ir(e, t);
	try {
		n.c();
	} catch (e) {
		throw n.d(), e;
	}
	var r = n.d.bind(n);
	return r[Symbol.dispose] = r, r;
}
// node_modules/@preact/signals/dist/signals.module.js
var or, sr, cr, lr = typeof window < "u" && !!window.__PREACT_SIGNALS_DEVTOOLS__, ur = [], dr = [];
ar(function() {
	or = this.N;
})();
function fr(t, n) {
	e[t] = n.bind(null, e[t] || function() {});
}
function pr(e) {
	if (cr) {
		var t = cr;
		cr = void 0, t();
	}
	cr = e && e.S();
}
function mr(e) {
	var t = this, r = e.data, i = L(r);
	i.name = "ReactiveDom", i.value = r;
	var a = N(function() {
		for (var e = t, r = t.__v; r = r.__;) if (r.__c) {
			r.__c.__$f |= 4;
			break;
		}
		var a = er(function() {
			var e = i.value.value;
			return e === 0 ? 0 : !0 === e ? "" : e || "";
		}), o = er(function() {
			return !Array.isArray(a.value) && !n(a.value);
		}), s = ar(function() {
			if (this.N = ri, o.value) {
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
mr.displayName = "ReactiveTextNode", Object.defineProperties(F.prototype, {
	constructor: {
		configurable: !0,
		value: y(x, null).constructor
	},
	type: {
		configurable: !0,
		value: mr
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
}), fr("__b", function(e, t) {
	if (pr(), sr = void 0, typeof t.type == "string") {
		var n, r = t.props;
		for (var i in r) if (i !== "children") {
			var a = r[i];
			a instanceof F && (n || (t.__np = n = {}), n[i] = a, r[i] = a.peek());
		}
	}
	e(t);
}), fr("__r", function(e, t) {
	if (e(t), t.type !== x) {
		pr();
		var n, r = t.__c;
		r && (r.__$f &= -2, (n = r.__$u) === void 0 && (r.__$u = n = function(e, t) {
			var n;
			return ar(function() {
				n = this;
			}, { name: t }), n.c = e, n;
		}(function(e) {
			return function() {
				var t;
				lr && ((t = this.y) == null || t.call(this)), e.__$f |= 1, e.setState({});
			};
		}(r), typeof t.type == "function" ? t.type.displayName || t.type.name : ""))), sr = r, pr(n);
	}
}), fr("__e", function(e, t, n, r) {
	pr(), sr = void 0, e(t, n, r);
}), fr("diffed", function(e, t) {
	pr(), sr = void 0;
	var n;
	if (typeof t.type == "string" && (n = t.__e)) {
		var r = t.__np, i = t.props, a = n.U;
		if (a) for (var o in a) {
			var s = a[o];
			s === void 0 || r && o in r || (s.d(), a[o] = void 0);
		}
		if (r) for (var c in a || (a = {}, n.U = a), r) {
			var l = a[c], u = r[c];
			l === void 0 ? (l = hr(n, c, u, i), a[c] = l) : l.o(u, i);
		}
	}
	e(t);
});
function hr(e, t, n, r) {
	var i = t in e && e.ownerSVGElement === void 0, a = I(n);
	return {
		o: function(e, t) {
			a.value = e, r = t;
		},
		d: ar(function() {
			this.N = ri;
			var n = a.value.value;
			r[t] !== n && (r[t] = n, i ? e[t] = n : n != null && (!1 !== n || t[4] === "-") ? e.setAttribute(t, n) : e.removeAttribute(t));
		})
	};
}
fr("unmount", function(e, t) {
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
}), fr("__k", function(e) {
	return an(e);
}), fr("__h", function(e, t, n, r) {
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
function L(e, t) {
	return N(function() {
		return I(e, t);
	}, []);
}
var gr = typeof requestAnimationFrame > "u" ? setTimeout : function(e) {
	var t = function() {
		clearTimeout(n), cancelAnimationFrame(r), e();
	}, n = setTimeout(t, 35), r = requestAnimationFrame(t);
}, _r = function(e) {
	queueMicrotask(function() {
		queueMicrotask(e);
	});
};
function ei() {
	nn(function() {
		for (var e; e = ur.shift();) or.call(e);
	});
}
function ti() {
	ur.push(this) === 1 && (e.requestAnimationFrame || gr)(ei);
}
function ni() {
	nn(function() {
		for (var e; e = dr.shift();) or.call(e);
	});
}
function ri() {
	dr.push(this) === 1 && (e.requestAnimationFrame || _r)(ni);
}
function ii(e, t) {
	var n = M(e);
	n.current = e;
	var r = sr;
	j(function() {
		return ar(function() {
			if (this.N = ti, !(r && 8 & r.__$f)) return n.current();
		}, t);
	}, []);
}
// src/words/speak.ts
var R = I("en"), ai = [
	"ar",
	"fa",
	"he",
	"ur"
], oi = [], z = (e) => `⁨${e}⁩`;
function si(e, t = {}) {
	let n = I({
		code: "en",
		texts: e
	});
	return oi.push(async (r) => {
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
		}(typeof o == "object" ? ci(o, i, r) : String(o), r, i);
	};
}
function ci(e, t, { count: n = 0 }) {
	return e[new Intl.PluralRules(t).select(Number(n))] ?? e.other;
}
function li(e, t) {
	for (let n of e) {
		let e = n.toLowerCase().split(/[-_]/)[0] ?? "";
		if (t.includes(e)) return e;
	}
	return "en";
}
async function ui(e, t) {
	let n = li(e, t);
	try {
		await Promise.all(oi.map((e) => e(n)));
	} catch {
		await Promise.all(oi.map((e) => e("en")));
	}
	R.value = e.find((e) => e.toLowerCase().startsWith(n)) ?? n, document.documentElement.lang = R.value, document.documentElement.dir = ai.includes(n) ? "rtl" : "ltr";
}
// \0vite/preload-helper.js
var di = (function() {
	let e = typeof document < "u" && document.createElement("link").relList;
	return e && e.supports && e.supports("modulepreload") ? "modulepreload" : "preload";
})(), fi = function(e, t) {
	return new URL(e, t).href;
}, pi = {}, mi = {}, hi = function(e) {
	return e.pathname.endsWith(".css");
}, gi = function(e, t, n) {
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
			t = fi(t, n);
			let i = (r = t, import.meta.resolve ? new URL(import.meta.resolve(r)) : new URL(r, import.meta.url)), o = hi(i);
			return gi(pi, i.href, () => {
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
				let t = o ? e.styles : e.all, n = o ? mi[i.href] : void 0;
				if (!n && t.has(i.href)) return;
				let r = document.createElement("link");
				if (r.rel = o ? "stylesheet" : di, o || (r.as = "script"), r.crossOrigin = "", r.href = i.href, a && r.setAttribute("nonce", a), n && delete mi[i.href], n?.isConnected ? n.replaceWith(r) : document.head.appendChild(r), o) return new Promise((e, t) => {
					let n = (a) => {
						r.removeEventListener("load", n), r.removeEventListener("error", n), a.type === "error" ? (mi[i.href] = r, t(Error(`Unable to preload CSS for ${i}`))) : e(a);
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
}, _i = {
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
[...Object.keys(_i)];
var V = si(O, _i), ea = [
	"byte",
	"kilobyte",
	"megabyte",
	"gigabyte"
];
function ta(e) {
	let t = e < 1e3 ? 0 : Math.min(3, Math.floor(Math.log2(e) / 10) || 1), n = e / 1024 ** t, r = {
		style: "unit",
		unit: ea[t] ?? "byte",
		unitDisplay: "short",
		maximumFractionDigits: +(n < 10)
	};
	return new Intl.NumberFormat(R.value, r).format(n);
}
// src/words/refused.ts
var na = {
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
}, ra = ({ code: e = "", limit: t = 0 }) => V(na[e] ?? "refused.other", { size: ta(t) }), ia = new Map();
function aa(e, t) {
	let n = `${R.value} ${e}`, r = ia.get(n);
	if (r) return r;
	let i = new Intl.DateTimeFormat(R.value, t);
	return ia.set(n, i), i;
}
function oa(e) {
	try {
		return new Intl.DisplayNames([R.value], { type: "language" }).of(e) ?? e;
	} catch {
		return e;
	}
}
var sa = (e) => aa("time", {
	hour: "numeric",
	minute: "2-digit"
}).format(new Date(e)), ca = (e) => aa("clock", {
	hour: "2-digit",
	minute: "2-digit",
	second: "2-digit"
}).format(new Date(e)), la = (e) => aa("full", {
	dateStyle: "full",
	timeStyle: "short"
}).format(new Date(e));
function ua(e, t) {
	let n = (e) => new Date(e).setHours(12, 0, 0, 0);
	return Math.round((n(t) - n(e)) / 864e5);
}
function da(e, t = Date.now()) {
	let n = ua(e, t);
	if (n === 0 || n === 1) {
		let e = new Intl.RelativeTimeFormat(R.value, { numeric: "auto" }).format(-n, "day");
		return e.charAt(0).toLocaleUpperCase(R.value) + e.slice(1);
	}
	let r = new Date(e).getFullYear() === new Date(t).getFullYear(), i = {
		weekday: "long",
		day: "numeric",
		month: "long"
	};
	return aa(r ? "day" : "year", r ? i : {
		...i,
		year: "numeric"
	}).format(new Date(e));
}
function fa(e) {
	let t = Math.max(0, Math.floor(e)), n = (e) => String(e).padStart(2, "0"), [r, i, a] = [
		Math.floor(t / 3600),
		Math.floor(t / 60) % 60,
		t % 60
	];
	return r ? `${r}:${n(i)}:${n(a)}` : `${i}:${n(a)}`;
}
// src/words/staff/en.ts
var pa = {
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
	"role.customer": "Customer",
	"role.agent": "Agent",
	"role.supervisor": "Supervisor",
	"role.bot": "Bot",
	"role.flow": "Automated message",
	"role.integration": "Integration",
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
}, ma = ["en", "de"], H = si(pa, { de: () => B(() => import("./staff-de.js"), [], import.meta.url) }), ha = Symbol.for("pv"), ga = 0;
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
		constructor: ha,
		__v: --ga,
		__i: -1,
		__u: 0
	};
	return (a || o) && (u.__source = a, u.__self = o), e.vnode && e.vnode(u), u;
}
// src/look/mark.ts
var _a = "M12 2.5v10M12 8.5c3.2 0 4.7-2 4.7-5M12 6.5c-2.7 0-4-1.5-4-3.5M12 12.5c0 4.5-6 3-7 8M12 12.5c0 4.5 6 3 7 8M12 12.5v8M3 20.5h18", W = (e) => ({ size: t, turn: n, class: r }) => U("svg", {
	class: `icon ${t ?? ""} ${n ? "turn" : ""} ${r ?? ""}`,
	viewBox: "0 0 16 16",
	"aria-hidden": "true",
	children: e()
}), eo = W(() => U("path", {
	d: _a,
	transform: "scale(0.667)",
	"stroke-width": "1.7"
})), to = W(() => U(x, { children: [U("rect", {
	x: "2",
	y: "2.5",
	width: "12",
	height: "11",
	rx: "2"
}), U("path", { d: "M6 2.5v11M8.5 6h3M8.5 9h3" })] })), no = W(() => U(x, { children: [U("path", { d: "M3 12.5a6.2 6.2 0 1 1 10 0" }), U("path", { d: "M8 9.5 10.3 6M8 9.5h0" })] })), ro = W(() => U(x, { children: [U("path", { d: "M2.5 8a5.6 5.6 0 1 0 1.9-4.2L2.5 5.5" }), U("path", { d: "M2.5 2.5v3h3M8 5v3.2l2 1.3" })] })), io = W(() => U("path", { d: "M4.5 6.3 8 9.8l3.5-3.5" })), ao = W(() => U(x, { children: [U("circle", {
	cx: "7",
	cy: "7",
	r: "4.5"
}), U("path", { d: "M10.4 10.4 14 14" })] })), oo = W(() => U(x, { children: [U("rect", {
	x: "2",
	y: "3",
	width: "12",
	height: "10",
	rx: "2"
}), U("path", { d: "M2 6.3h12" })] })), so = W(() => U(x, { children: [U("circle", {
	cx: "8",
	cy: "3.4",
	r: "1.4"
}), U("path", { d: "M8 4.8V14M5.5 7.2h5M2.8 9.3c0 2.8 2.3 4.7 5.2 4.7s5.2-1.9 5.2-4.7" })] })), co = W(() => U("path", { d: "M2.5 5.3h10.2M10 2.6l2.7 2.7L10 8M13.5 10.7H3.3M6 8l-2.7 2.7L6 13.4" })), lo = W(() => U("path", {
	d: "M3.5 8h0M8 8h0M12.5 8h0",
	"stroke-width": "2"
})), uo = W(() => U(x, { children: [U("path", { d: "M8 1.8l5 1.8v4c0 3.2-2.1 5.4-5 6.6-2.9-1.2-5-3.4-5-6.6v-4z" }), U("path", { d: "M5.8 8l1.6 1.6 3-3.4" })] })), fo = W(() => U("path", { d: "M3.3 8.6l3 3 6.4-7.2" })), po = W(() => U("path", { d: "M6.3 4.2A6.5 6.5 0 0 1 8 4c3.9 0 6.2 4 6.2 4a11 11 0 0 1-1.7 2.1M4 5.3A10.5 10.5 0 0 0 1.8 8S4.1 12 8 12c1 0 1.9-.3 2.7-.6M2.5 2.5l11 11" })), mo = W(() => U(x, { children: [U("path", { d: "M1.8 8S4.1 4 8 4s6.2 4 6.2 4-2.3 4-6.2 4S1.8 8 1.8 8z" }), U("circle", {
	cx: "8",
	cy: "8",
	r: "1.7"
})] })), ho = W(() => U("path", { d: "M1.3 8.6l3 3L10.5 4.4M7.6 10.9l.7.7L14.7 4.4" })), go = W(() => U(x, { children: [U("circle", {
	cx: "8",
	cy: "8",
	r: "5.8"
}), U("path", { d: "M8 4.8V8l2.2 1.4" })] })), _o = W(() => U("path", { d: "M2 6.5a9 9 0 0 1 3.2-2M8 3.8c2.3 0 4.4 1 6 2.7M4.6 9.3a5 5 0 0 1 2.6-1.4M8 12.3h0M2.5 2.5l11 11" })), es = W(() => U("path", { d: "M6.3 4.5 9.8 8l-3.5 3.5" })), ts = W(() => U(x, { children: [U("rect", {
	x: "2.5",
	y: "2.5",
	width: "11",
	height: "11",
	rx: "2.5"
}), U("path", { d: "M9.3 5.3l-2.6 5.4" })] })), ns = W(() => U("path", { d: "M13 7.5 8 12.6a3 3 0 0 1-4.3-4.3l5.3-5.2a2 2 0 0 1 2.9 2.9L6.7 11a1 1 0 0 1-1.4-1.4L9.8 5" })), rs = W(() => U("path", { d: "M6 4h8M6 8h8M6 12h8M2.6 4h0M2.6 8h0M2.6 12h0" })), is = W(() => U("path", { d: "M3 8h9.5M8.5 4l4 4-4 4" })), as = W(() => U("path", {
	"stroke-dasharray": "2 2.2",
	d: "M8 1.8l5 1.8v4c0 3.2-2.1 5.4-5 6.6-2.9-1.2-5-3.4-5-6.6v-4z"
})), os = W(() => U("path", { d: "M8 3v10M3 8h10" })), ss = W(() => U(x, { children: [U("circle", {
	cx: "8",
	cy: "8",
	r: "5.8"
}), U("path", { d: "M2.2 8h11.6M8 2.2c3.2 3.4 3.2 8.2 0 11.6M8 2.2c-3.2 3.4-3.2 8.2 0 11.6" })] })), cs = W(() => U("path", { d: "M8 2.5v7M5 6.8l3 3 3-3M3 13h10" })), ls = W(() => U("path", { d: "M4 4l8 8M12 4l-8 8" })), us = W(() => U("path", { d: "M8 13V3.5M4 7.5l4-4 4 4" })), ds = W(() => U(x, { children: [U("rect", {
	x: "3",
	y: "5.5",
	width: "10",
	height: "7.5",
	rx: "2"
}), U("path", { d: "M8 5.5V2.8M6 9.2h0M10 9.2h0" })] })), fs = W(() => U("path", { d: "M4 2h5l3.5 3.5V14H4zM9 2v3.5h3.5" })), ps = W(() => U("path", { d: "M4 11V7.5a4 4 0 0 1 8 0V11l1 1.5H3zM7 14.5h2" }));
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
function ms({ label: e, hint: t, trouble: n, lines: r, choices: i, none: a, id: o, class: s, ...c }) {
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
function hs({ name: e, ours: t, icon: n, class: r }) {
	let i = [...(e ?? "").trim()][0]?.toLocaleUpperCase();
	return U("span", {
		class: `face ${t ? "ours" : ""} ${r ?? ""}`,
		"aria-hidden": "true",
		children: n ? U(n, {}) : i
	});
}
// src/link/base.ts
var gs = import.meta.url, K = new URL("..", gs);
function q() {
	return Array.from(crypto.getRandomValues(new Uint8Array(16)), (e) => e.toString(16).padStart(2, "0")).join("");
}
var _s = (e) => 20 + Math.random() * Math.min(4e3, 100 * 2 ** e), ec = (e) => new Promise((t) => setTimeout(t, e)), J = {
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
function tc(e) {
	"@babel/helpers - typeof";
	return tc = typeof Symbol == "function" && typeof Symbol.iterator == "symbol" ? function(e) {
		return typeof e;
	} : function(e) {
		return e && typeof Symbol == "function" && e.constructor === Symbol && e !== Symbol.prototype ? "symbol" : typeof e;
	}, tc(e);
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/toPrimitive.js
function nc(e, t) {
	if (tc(e) != "object" || !e) return e;
	var n;
	if (typeof Symbol < "u" && (n = e[Symbol.toPrimitive]) !== void 0) {
		var r = n.call(e, t || "default");
		if (tc(r) != "object") return r;
		throw TypeError("@@toPrimitive must return a primitive value.");
	}
	return (t === "string" ? String : Number)(e);
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/defineProperty.js
function Y(e, t, n) {
	return (t = function(e) {
		var t = nc(e, "string");
		return tc(t) == "symbol" ? t : t + "";
	}(t)) in e ? Object.defineProperty(e, t, {
		value: n,
		enumerable: !0,
		configurable: !0,
		writable: !0
	}) : e[t] = n, e;
}
// src/link/call.ts
var rc = (e) => e === 0 || e === 429 || e >= 500, X = class extends Error {
	constructor(e, t, n) {
		let r = t?.detail || t?.title;
		super(r || (e ? `the server returned HTTP ${e}` : "the server cannot be reached")), Y(this, "status", void 0), Y(this, "code", void 0), Y(this, "refusal", void 0), Y(this, "retry", void 0), this.status = e, this.refusal = t ?? {}, this.code = t?.code ?? "", this.retry = Number(n) > 0 ? Number(n) * 1e3 : 0;
	}
	get again() {
		return rc(this.status);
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
async function ic(e, t = () => {}) {
	for (let n = 0;; n += 1) try {
		return await e();
	} catch (e) {
		if (!(e instanceof X) || !e.again) throw e;
		t(e), await ec(Math.max(e.retry, _s(n)));
	}
}
// src/link/thread.ts
var ac = 3e3, oc = (e) => `${e.seq} ${e.at} ${e.type}`, sc = 0;
function cc() {
	return sc = Math.max(sc + 1, Date.now() * 1e3);
}
var lc = class {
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
		return e.seq > this.seq ? !this.unproved : (e.seq === this.seq && (this.unproved = !1), this.marks.get(e.seq) === oc(e));
	}
	accept(e) {
		if (e.seq <= this.seq) return;
		this.seq = e.seq, this.marks.set(e.seq, oc(e)), this.seq > this.known && (this.known = this.seq, this.options.store.set(`${this.options.name}.seq`, this.known));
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
			n: cc(),
			at: new Date().toISOString(),
			frame: t,
			state: "sending"
		};
		return this.outbox.push(n), this.keep(n), this.changed(), this.live || this.options.onSlow?.(), t.id;
	}
	up() {
		this.live = !0, clearTimeout(this.proof), this.proof = setTimeout(() => {
			this.unproved && (this.doubts = !0, this.options.onDoubt());
		}, ac), this.pump();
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
		rc(n) || r === "unknown" ? setTimeout(() => this.pump(), Math.max(i, 500 + Math.random() * 500)) : (a.state = "refused", a.refusal = e, a.frame.text ? this.keep(a) : this.drop(a), this.changed());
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
function uc(e, t) {
	if (t.event && !e.belongs(t.event)) e.rewind();
	else if (t.event) e.accept(t.event);
	else if (t.ack) e.answered(t.ack);
	else if (t.refused) e.refused(t.refused);
	else return !1;
	return !0;
}
// src/link/wire.ts
var dc = {
	visible: 1500,
	hidden: 25e3
}, fc = {
	first: 2e3,
	longest: 16e3
}, pc = {
	after: 15e3,
	longest: 3e3
}, mc = class {
	constructor(e) {
		Y(this, "heard", 0), Y(this, "options", void 0), Y(this, "socket", null), Y(this, "greeted", !1), Y(this, "ended", !1), Y(this, "attempt", 0), Y(this, "said", Date.now()), Y(this, "asked", 0), Y(this, "answer", fc.first), Y(this, "beat", void 0), Y(this, "limit", void 0), Y(this, "again", null), Y(this, "wake", () => {
			document.visibilityState === "visible" && this.check();
		}), this.options = e;
	}
	start() {
		window.addEventListener("online", this.wake), document.addEventListener("visibilitychange", this.wake), this.beat = setInterval(() => {
			this.open && !this.asked && Date.now() - this.heard > dc[document.visibilityState] && this.check();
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
			this.asked = 0, this.socket !== t || this.heard >= e || (this.answer = Math.min(fc.longest, this.answer * 2), this.drop());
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
		this.heard = Date.now(), this.asked && this.heard - this.asked < fc.first && (this.answer = fc.first), t.pong || (this.said = this.heard), t.resume ? this.move(e, Date.now() + t.resume.within_ms / 2) : this.options.onFrame(t);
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
		return this.attempt === 1 && !this.isBusy() && Date.now() - this.said > pc.after ? Math.random() * pc.longest : 0;
	}
	async drop(e) {
		let t = this.greeted;
		if (this.forget(), this.greeted = !1, t && this.options.onDown(), e === 4001 || e === 4002) return this.stop(), this.options.onEnd(e);
		this.attempt += 1, !await (this.options.onLost?.(this.attempt) ?? !0) || this.ended || this.socket || this.again || (this.again = setTimeout(() => this.connect(), _s(this.attempt) + this.leisure()));
	}
};
// src/link/store.ts
function hc() {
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
var gc = class {
	constructor(e, t) {
		Y(this, "prefix", void 0), Y(this, "area", void 0), this.prefix = t;
		let n;
		try {
			(n = window[e]).getItem("probe");
		} catch {
			n = hc();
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
}, Q = new gc("sessionStorage", "holdfast.desk."), _c = new gc("localStorage", "holdfast."), $ = I(Q.get("me")), el = er(() => $.value?.roles?.includes("supervisor") ?? $.value !== null), tl = er(() => $.value?.roles?.includes("admin") ?? !1), nl = I(null);
function rl() {
	let e = _c.get("device") ?? `desk-${q().slice(0, 8)}`;
	return _c.set("device", e), e;
}
async function il(e, t) {
	ol(await Z("POST", "v1/sign-in", { body: {
		agent: e,
		password: t,
		device: rl()
	} }));
}
function al({ token: e, agent: t, nick: n, roles: r, expires_at: i }) {
	let a = JSON.parse(JSON.stringify({
		token: e,
		agent: t,
		nick: n,
		roles: r,
		expires_at: i
	}));
	return Q.set("me", a), a;
}
function ol(e) {
	let t = al(e);
	nl.value = null, $.value = t;
}
function sl(e) {
	Q.remove("me"), nl.value = e, $.value = null;
}
var cl = "sign_out_unconfirmed", ll = 6;
async function ul() {
	let { value: e } = $;
	if (sl(null), _c.set("signedOut", !0), e) {
		for (let t = 0; t < ll && !$.peek(); t += 1) try {
			await Z("POST", "v1/sign-out", {
				token: e.token,
				body: {}
			});
			return;
		} catch (e) {
			if (e instanceof X && e.status === 401) return;
			await ec(_s(t));
		}
		$.peek() || (nl.value = cl);
	}
}
// src/staff/time.ts
var dl = 5e3, fl = I(J.now()), pl = I(!0), ml = I(J.now());
function hl(e) {
	let t = Date.now(), n = () => {
		let n = e();
		pl.value = Date.now() - (n || t) < dl, n && (ml.value = n + J.skew), pl.value && (fl.value = J.now());
	};
	n();
	let r = setInterval(n, 1e3);
	return () => clearInterval(r);
}
var gl = (e) => Math.max(0, Math.floor((fl.value - Date.parse(e)) / 1e3)), _l = [
	{
		page: "",
		icon: to,
		word: "page.desk"
	},
	{
		page: "watch",
		icon: no,
		word: "page.watch",
		isShown: () => el.value
	},
	{
		page: "history",
		icon: ro,
		word: "page.history"
	},
	{
		page: "responses",
		icon: ts,
		word: "page.responses",
		isShown: () => el.value || tl.value
	}
], eu = (e) => new URL(e || ".", K).href, tu = "holdfast-desk", nu = "holdfast-beside", ru = (e, t) => ({
	href: `${eu(t)}${t === "" ? "#" : ""}`,
	target: e === t ? void 0 : e === "" ? nu : t === "" ? tu : void 0
});
function iu({ page: e, line: t, status: n, onKeys: r, class: i, children: a }) {
	return j(() => hl(() => t.heard), [t]), j(() => {
		e === "" && (window.name = tu);
	}, [e]), U("div", {
		class: `staff ${i ?? ""}`,
		children: [
			U("nav", {
				class: "rail",
				"aria-label": H("page.all"),
				children: [
					U(eo, { class: "mark" }),
					_l.filter(({ isShown: e }) => e?.() ?? !0).map(({ page: t, icon: n, word: r }) => U("a", {
						...ru(e, t),
						"aria-current": t === e ? "page" : void 0,
						children: [U(n, { size: "large" }), U("span", { children: H(r) })]
					}, t)),
					U(ou, {})
				]
			}),
			a,
			U("footer", {
				class: `status ${pl.value ? "" : "lost"}`,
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
					U(au, { state: t.state.value })
				]
			})
		]
	});
}
function au({ state: e }) {
	let t = ca(ml.value);
	return U(x, { children: [U("span", {
		id: "line",
		"data-state": e,
		class: "row as-of",
		children: [U("span", { class: `dot ${pl.value ? "on" : ""}` }), H(pl.value ? "status.current" : "status.lost", { time: t })]
	}), U("span", {
		class: "unseen",
		role: "status",
		children: pl.value ? "" : H("status.away")
	})] });
}
function ou() {
	let e = $.value?.nick ?? $.value?.agent ?? "";
	return U("div", {
		class: "self",
		children: [U("button", {
			type: "button",
			popovertarget: "self",
			"aria-label": H("self.menu", { name: e }),
			title: e,
			children: U(hs, {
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
				onClick: () => void ul(),
				children: H("self.signOut")
			})]
		})]
	});
}
// src/talk/files/files.ts
var su = 4, cu = 24e4, lu = class {
	constructor(e, t, n = "") {
		Y(this, "sending", I([])), Y(this, "limits", I(null)), Y(this, "through", void 0), Y(this, "path", void 0), Y(this, "token", void 0), Y(this, "links", new Map()), Y(this, "now", null), Y(this, "isBusy", !1), this.through = n, this.path = `v1/sessions/${e}/files`, this.token = t;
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
		if (n && !t && Date.now() < n.until) return n.link;
		let r = Z("GET", `${this.path}/${e}${this.through && `?through=${this.through}`}`, { token: this.token() }).then((e) => ({
			...e,
			url: new URL(e.url.slice(1), K).href
		}));
		return r.catch(() => this.links.delete(e)), this.links.set(e, {
			link: r,
			until: Date.now() + cu
		}), r;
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
				let n = await this.post(t), r = n?.code === "no_file_store" || e >= su && !!n?.status;
				n && rc(n.status ?? 0) && !r ? (this.change(t.id, (e) => ({
					...e,
					sent: 0
				})), await ec(Math.max(n.retry_ms ?? 0, _s(e))), e += 1) : (e = 0, n ? this.change(t.id, (e) => ({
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
					...uu(t),
					status: e
				});
			}, this.now = {
				id: e,
				request: a
			}, a.send(t);
		});
	}
};
function uu(e) {
	try {
		return JSON.parse(e);
	} catch {
		return {};
	}
}
// src/talk/files/said.ts
function du(e) {
	return e.type === "message" ? e.text : e.type === "notice" && e.kind === "file" ? e.name ?? "" : null;
}
// src/talk/talk.ts
var fu = 30, pu = 8e3, mu = 9e5, hu = class {
	constructor(e) {
		Y(this, "session", void 0), Y(this, "thread", void 0), Y(this, "events", I([])), Y(this, "parties", I(new Map())), Y(this, "outbox", I([])), Y(this, "writing", I(new Map())), Y(this, "answers", I(new Map())), Y(this, "originals", I(new Map())), Y(this, "read", I(0)), Y(this, "files", void 0), Y(this, "options", void 0), Y(this, "mine", new Set()), Y(this, "list", []), Y(this, "people", new Map()), Y(this, "given", new Map()), Y(this, "readUpTo", 0), Y(this, "drawn", -30), Y(this, "later", void 0), Y(this, "typingOff", new Map()), Y(this, "originalsOff", new Map()), Y(this, "marked", 0);
		let { session: t, store: n, carry: r, renew: i, check: a } = e;
		this.options = e, this.session = t, this.files = e.token ? new lu(t, e.token, e.through) : null, this.thread = new lc({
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
		return e.original && this.original(e.original), e.typing ? (this.typing(e.typing), !0) : e.original !== void 0 || uc(this.thread, e);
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
		}), pu))), (r.size || this.writing.value.size) && (this.writing.value = r);
	}
	original(e) {
		let { seq: t, until: n } = e, r = Math.min(Date.parse(n) - Date.now(), mu);
		r > 0 && (clearTimeout(this.originalsOff.get(t)), this.originals.value = new Map(this.originals.value).set(t, e), this.originalsOff.set(t, setTimeout(() => {
			let e = new Map(this.originals.value);
			e.delete(t), this.originals.value = e;
		}, r)));
	}
	markRead() {
		let e = this.list.findLast((e) => du(e) !== null && e.by !== void 0 && !this.mine.has(e.by));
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
		e.type === "joined" && this.joined(e.party), e.type === "notice" && this.noticed(e), du(e) !== null && e.by !== void 0 && this.typing({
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
		e >= fu ? this.show() : this.later = setTimeout(() => this.show(), fu - e);
	}
	show() {
		clearTimeout(this.later), this.later = void 0, this.drawn = performance.now(), nn(() => {
			this.parties.value = this.people, this.read.value = this.readUpTo, this.answers.value = this.given, (this.events.value.length !== this.list.length || this.list.length === 0) && (this.events.value = [...this.list]), this.outbox.value = this.thread.outbox.map((e) => ({ ...e }));
		});
	}
}, gu = {
	before: 18e5,
	again: 6e4
}, _u = 2 ** 31 - 1, ed = class {
	constructor(e, t) {
		Y(this, "state", I("connecting")), Y(this, "talks", I(new Map())), Y(this, "options", void 0), Y(this, "wire", void 0), Y(this, "renewal", void 0), Y(this, "fed", new Set()), Y(this, "strays", new Set()), this.options = t, this.wire = new mc({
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
		let a = new hu({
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
		e.token && $.value && (ol({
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
		this.stop(), sl(e);
	}
	keepSignedIn() {
		clearTimeout(this.renewal);
		let e = Date.parse($.value?.expires_at ?? "");
		if (Number.isNaN(e)) return;
		let t = e - Date.now(), n = Math.min(_u, Math.max(0, t - Math.min(gu.before, t / 2)));
		this.renewal = setTimeout(() => void this.renew(), n);
	}
	async renew() {
		let { value: e } = $;
		if (e) {
			try {
				ol({
					...e,
					...await Z("POST", "v1/agents/me/token", {
						token: e.token,
						body: {}
					})
				});
			} catch (e) {
				if (!(e instanceof X) || !e.again) return;
				await ec(gu.again);
			}
			this.keepSignedIn();
		}
	}
}, td = {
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
function nd(e) {
	let t = td[e.code ?? ""];
	return t ? H(t) : ra(e);
}
// src/words/names.ts
function rd(e, t = e) {
	if (t && t !== e) return t;
	let n = e.replaceAll("_", " ").trim();
	return n.charAt(0).toLocaleUpperCase() + n.slice(1);
}
var id = (e) => e.replace(/`([^`]*)`/g, "“$1”"), ad = 45e3, od = 1e3, sd = () => Z("GET", "v1/sign-in", { limit: ad });
async function cd(e) {
	let t = new Uint8Array(await crypto.subtle.digest("SHA-256", new TextEncoder().encode(e)));
	return btoa(String.fromCharCode(...t)).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}
async function ld(e) {
	if (!isSecureContext) return { reason: "insecure" };
	let t = await sd().catch(() => null);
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
		code_challenge: await cd(a),
		code_challenge_method: "S256",
		..._c.get("signedOut") ? { max_age: "0" } : {}
	};
	for (let [e, t] of Object.entries(s)) o.searchParams.set(e, t);
	return location.assign(o), null;
}
async function ud() {
	let e = new URLSearchParams(location.search), t = Q.get("sso");
	Q.remove("sso"), history.replaceState(null, "", t?.page ?? K.href);
	let n = await dd(e, t);
	n && Q.set("ssoFailure", n), location.reload();
}
async function dd(e, t) {
	if (!t || t.state !== e.get("state")) return { reason: "stale" };
	let { provider: n, issuer: r, verifier: i, nonce: a } = t, [o, s] = [e.get("iss"), e.get("code")];
	if (o && r && o.replace(/\/+$/, "") !== r.replace(/\/+$/, "")) return { reason: "stale" };
	if (!s) return {
		reason: "denied",
		detail: [e.get("error"), e.get("error_description")].filter(Boolean).join(": ").slice(0, od)
	};
	try {
		return al(await Z("POST", "v1/sign-in", {
			body: {
				provider: n,
				code: s,
				verifier: i,
				nonce: a,
				redirect: K.href,
				device: rl()
			},
			limit: ad
		})), _c.remove("signedOut"), null;
	} catch (e) {
		return !(e instanceof X) || e.status === 0 ? { reason: "silent" } : e.code === "provider_away" ? { reason: "unavailable" } : {
			reason: e.code === "no_group" ? "noGroup" : "rejected",
			detail: id(e.message)
		};
	}
}
// src/staff/sso/words.ts
var fd = {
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
}, pd = {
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
}, md = si(fd, { de: async () => ({ default: pd }) }), hd = (e) => e && {
	text: md(e.reason),
	detail: e.detail
};
function gd() {
	return U("main", {
		class: "sign-in",
		children: U("div", {
			class: "methods",
			children: [
				U(eo, { class: "mark" }),
				U("h1", { children: H("signIn.title") }),
				U(_d, {})
			]
		})
	});
}
function _d() {
	let { value: e } = L(function() {
		let e = new URLSearchParams(location.search);
		return e.has("state") && (e.has("code") || e.has("error"));
	}());
	return j(() => {
		e && ud();
	}, [e]), e ? U("p", {
		role: "status",
		children: md("finishing")
	}) : U(ef, {});
}
function ef() {
	let e = L(_c.get("methods")), t = L(null);
	j(() => {
		t.value = hd(function() {
			let e = Q.get("ssoFailure");
			return Q.remove("ssoFailure"), e;
		}()), ic(sd).then((t) => {
			_c.set("methods", t), e.value = t;
		}, () => e.value = null);
	}, [e, t]);
	let n = e.value?.providers ?? [], r = nl.value, i = r && (r === "sign_out_unconfirmed" ? md("unconfirmed") : nd({ code: r })), a = U(tf, {
		isMain: n.length === 0,
		onTrouble: (e) => t.value = { text: e }
	}), o = e.value?.passwords === "admins";
	return U(x, { children: [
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
			onClick: async () => t.value = hd(await ld(e)),
			children: md("continue", { title: n })
		}, e)),
		n.length > 0 && !o && U("p", {
			class: "or soft",
			children: md("or")
		}),
		o ? U("details", { children: [U("summary", {
			class: "soft",
			children: md("admins")
		}), a] }) : a
	] });
}
function tf({ isMain: e, onTrouble: t }) {
	let n = L(!1), r = async (e) => {
		let r = new FormData(e), i = (e) => String(r.get(e) ?? "");
		n.value = !0;
		try {
			await il(i("agent").trim(), i("password"));
		} catch (e) {
			t(!(e instanceof X) || e.status === 0 ? H("signIn.silent") : nd(e.refusal)), n.value = !1;
		}
	};
	return U("form", {
		id: "sign-in",
		onSubmit: (e) => {
			e.preventDefault(), r(e.currentTarget);
		},
		children: [
			U(ms, {
				label: H("signIn.name"),
				id: "agent",
				name: "agent",
				autocomplete: "username",
				autocapitalize: "none",
				spellcheck: !1,
				required: !0,
				autofocus: e
			}),
			U(ms, {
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
var nf = 4, rf = 8;
function af({ label: e, icon: t, worded: n, form: r, id: i, class: a, children: o }) {
	let s = lt(), c = i ?? `menu-${s}`, l = M(null), u = (e) => {
		let t = l.current?.getBoundingClientRect();
		if (!t) return;
		let { offsetWidth: n, offsetHeight: r } = e, i = getComputedStyle(e).direction === "rtl" ? t.right - n : t.left, a = t.bottom + nf;
		e.style.left = `${Math.max(rf, Math.min(i, innerWidth - n - rf))}px`, e.style.top = `${a + r > innerHeight - rf ? Math.max(rf, t.top - nf - r) : a}px`;
	};
	return U(x, { children: [U("span", {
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
			t.matches(":popover-open") && (u(t), of(t));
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
function of(e) {
	e.contains(document.activeElement) || e.querySelector("[autofocus], input, button")?.focus();
}
var sf = (e) => {
	let t = document.getElementById(e);
	t?.togglePopover() && of(t);
}, cf = I(null);
async function lf(e) {
	try {
		cf.value = await Z("GET", "v1/choices", { token: e });
	} catch (e) {
		e instanceof X && e.status === 404 && (cf.value = null);
	}
	return cf.value !== null;
}
var uf = (e) => rd(e, cf.value?.queues.find((t) => t.queue === e)?.title), df = (e) => rd(e, cf.value?.services.find((t) => t.service === e)?.title), ff = (e) => cf.value?.agents.find((t) => t.agent === e)?.nick || e, pf = (e) => rd(e), mf = {
	ı: "i",
	ß: "ss",
	ø: "o",
	ł: "l",
	đ: "d",
	æ: "ae",
	œ: "oe",
	ς: "σ"
}, hf = (e) => e.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase().replace(/[ıßøłđæœς]/g, (e) => mf[e] ?? e).trim(), gf = 50;
function _f(e, t) {
	let n = hf(t).split(/\s+/), r = e.filter(({ label: e, hint: t = "", value: r }) => {
		let i = hf(`${e} ${t} ${r}`);
		return n.every((e) => i.includes(e));
	}), [i = ""] = n, a = hf(t), o = ({ label: e }) => hf(e) === a ? 0 : 1, s = ({ label: e }) => +!hf(e).startsWith(i);
	return r.sort((e, t) => o(e) - o(t) || (e.group === t.group ? s(e) - s(t) : 0));
}
var ep = (e, t) => e.find(({ value: e }) => e === t) ?? e.find(({ value: e, label: n }) => [e, n].some((e) => hf(e) === hf(t)));
function tp({ name: e, label: t, choices: n, text: r, onText: i, hint: a, trouble: o }) {
	let s = lt(), c = M(null), l = M(null), u = L(!1), d = L(0), f = L(!1), p = !f.value && ep(n, r) !== void 0, m = _f(n, p ? "" : r).slice(0, gf), h = (e) => {
		u.value = e && n.length > 0, d.value = Math.max(0, p ? m.findIndex(({ label: e }) => e === r) : 0);
	}, g = (e) => e === r ? m[d.value] : _f(n, e)[0], _ = (e) => {
		e && i(e.label), f.value = !1, u.value = !1;
	};
	return st(() => {
		c.current && c.current.value !== r && (c.current.value = r);
	}, [r]), st(() => {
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
function np({ label: e, class: t, onClose: n, children: r }) {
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
function rp(e) {
	return e.key === "Enter" && !e.shiftKey && !e.isComposing && e.keyCode !== 229;
}
// src/talk/composer/typing.ts
var ip = 1e3, ap = 5e3, op = class {
	constructor(e) {
		Y(this, "tell", void 0), Y(this, "last", -1e3), Y(this, "isOn", !1), Y(this, "off", void 0), Y(this, "later", void 0), this.tell = e;
	}
	typed(e) {
		if (!e) return this.stop();
		clearTimeout(this.off), clearTimeout(this.later), this.off = setTimeout(() => this.stop(), ap), this.later = setTimeout(() => this.say(e), Math.max(0, this.last + ip - performance.now()));
	}
	stop() {
		clearTimeout(this.off), clearTimeout(this.later), this.isOn && (this.isOn = !1, this.last = -1e3, this.tell(!1, ""));
	}
	say(e) {
		this.isOn = !0, this.last = performance.now(), this.tell(!0, e);
	}
}, sp = typeof CSS < "u" && CSS.supports?.("field-sizing", "content");
function cp(e) {
	let { draft: t, onSend: n, onTyping: r, onKey: i, before: a, after: o, focus: s } = e, c = M(null), l = M(r);
	l.current = r;
	let u = N(() => new op((e, t) => l.current?.(e, t)), []), d = t.value;
	st(() => {
		let { current: e } = c;
		e && (e.value !== d && (e.value = d), sp || (e.style.height = "auto", e.style.height = `${e.scrollHeight}px`));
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
					!i?.(e) && rp(e) && (e.preventDefault(), f());
				}
			}),
			o ?? U(G, {
				type: "submit",
				main: !0,
				only: V("write.send"),
				icon: us,
				class: "send"
			})
		]
	});
}
// src/talk/composer/draft.ts
var lp = new Map(), up = new gc("sessionStorage", "holdfast.tab.");
function dp(e, t) {
	let n = e.prefix + t, r = lp.get(n);
	if (r) return r;
	let i = I(up.get(n) ?? e.get(t) ?? "");
	return ar(() => {
		up.set(n, i.value), i.value ? e.set(t, i.value) : e.remove(t);
	}), lp.set(n, i), i;
}
// src/talk/content/answers.ts
function fp({ type: e, items: t }) {
	return (e === "cards" ? t.flatMap(({ actions: e = [] }) => e.filter(({ url: e }) => !e)) : t).map(({ id: e = "", title: t = "" }) => ({
		id: e,
		title: t
	}));
}
function pp(e, { picked: t = [], values: n = {} }) {
	let r = fp(e).filter(({ id: e }) => t.includes(e)), i = e.items.filter(({ id: e }) => e && n[e]);
	return [...r.length ? [r.map(({ title: e }) => e).join(", ")] : [], ...i.map(({ id: e = "", title: t = "" }) => `${t}: ${n[e]}`)].join("\n");
}
var mp = (e) => e.map((e, t) => `${t + 1} ${e}`).join("\n");
function hp(e, { items: t }) {
	let n = new Set(t.map(({ title: e }) => e?.trim().toLowerCase()).filter(Boolean)), r = e.split("\n"), i = (e) => {
		let t = e.trim().toLowerCase();
		return !t || n.has(t) || n.has(t.replace(/^(\d+|[-*•])[.):]?\s*/, ""));
	}, a = r.findLastIndex((e) => !i(e));
	return a < 0 ? e : r.slice(0, a + 1).join("\n");
}
function gp(e, t) {
	let n = [];
	for (let r of e) {
		let e = t(r), i = n.at(-1);
		i?.[0] === e ? i[1].push(r) : n.push([e, [r]]);
	}
	return n;
}
// src/talk/text/links.ts
var _p = String.raw`(?:https?://|www\.)[\p{L}\p{M}\p{N}!#-;=?-_{-~]+`, em = String.raw`\p{sc=Latin}\d`, tm = `[${em}-]{1,63}`, nm = String.raw`[${em}][${em}._%+'-]{0,63}@(?:${tm}\.){1,8}\p{sc=Latin}{2,24}`, rm = RegExp(`(${_p})|${nm}`, "giu"), im = String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}]`, am = new RegExp(String.raw`[a-z\d]/?を|[a-z\d][.,:;!?)]?${im}`, "iu"), om = 200, sm = {
	")": "(",
	"]": "[",
	"}": "{"
};
function cm(e) {
	let t = am.exec(e), n = t ? t.index + t[0].replace(/[^!-~]+$/, "").length : e.length, r = e.search(/[,;|](?:https?:\/\/|www\.)/i);
	r >= 0 && (n = Math.min(n, r));
	let i = [];
	for (let t = 0; t < n; t += 1) {
		let r = e.charAt(t);
		"([{".includes(r) ? i.push({
			bracket: r,
			at: t
		}) : sm[r] && i.pop()?.bracket !== sm[r] && (n = t);
	}
	for (n = Math.min(n, i[0]?.at ?? n); n > 0 && ".,:;!?'*".includes(e.charAt(n - 1));) --n;
	return e.slice(0, n);
}
function lm(e) {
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
var um = /(?:[\p{L}\p{M}\p{N}-]{1,63}\.){1,8}\p{L}[\p{L}\p{M}\p{N}-]{1,62}|\d{1,3}(?:\.\d{1,3}){3}/gu, dm = /^[^.]+\.(?:pdf|docx?|xlsx?|pptx?|csv|txt|html?|php|json|js|png|jpe?g|gif)$/, fm = (e) => new URL(lm(e) ?? "about:blank").hostname.replace(/^www\./, "");
function pm(e, t) {
	let { protocol: n, pathname: r } = new URL(t), i = n === "mailto:", a = e.normalize("NFKC").replace(/\p{Cf}/gu, "").toLowerCase(), o = r.toLowerCase();
	if (i && a.match(new RegExp(nm, "gu"))?.some((e) => e !== o)) return !0;
	let s = fm(i ? `https://${o.split("@").at(-1)}` : t);
	return !i && mm(a).some((e) => typeof e != "string" && fm(e.href) !== s) ? !0 : ((i ? a.replaceAll(o, " ") : a).replace(/(\.\p{L}{2,24})\/\S*/gu, "$1").match(um) ?? []).some((e) => !dm.test(e) && !`.${s}`.endsWith(`.${fm(`https://${e}`)}`));
}
function mm(e) {
	let t = [], n = 0;
	rm.lastIndex = 0;
	for (let r = 0; r < om; r += 1) {
		let r = rm.exec(e);
		if (!r) break;
		let i = r[1] ? cm(r[1]) : r[0], a = /^www/i.test(r[1] ?? "") && (/\w/.test(e.charAt(r.index - 1)) || !/\..+\../.test(i)) ? null : lm(r[1] ? i : `mailto:${i.replaceAll("%", "%25")}`);
		a && (t.push(e.slice(n, r.index), {
			text: i,
			href: a
		}), n = r.index + i.length, rm.lastIndex = n);
	}
	return [...t, e.slice(n)].filter(Boolean);
}
// src/talk/text/Text.tsx
var hm = I(null), gm = 8, _m;
async function eh() {
	for (let e = 0; e < gm && !hm.peek(); e += 1) {
		let t = new URL(`assets/markdown.js${e ? `?retry=${Date.now()}` : ""}`, K).href;
		try {
			hm.value = await import(t);
		} catch {
			await ec(_s(e));
		}
	}
	_m = void 0;
}
function th({ href: e, dir: t, children: n }) {
	return U("a", {
		href: e,
		title: e,
		dir: t,
		target: "_blank",
		rel: "noopener noreferrer nofollow",
		children: n
	});
}
function nh({ text: e }) {
	return U(x, { children: N(() => mm(e), [e]).map((e, t) => typeof e == "string" ? e : U(th, {
		href: e.href,
		dir: "ltr",
		children: e.text
	}, t)) });
}
function rh(e, t = !1) {
	if (typeof e == "string") return t ? e : U(nh, { text: e });
	let { tag: n, children: r, value: i } = e, a = n === "a" && !t ? lm(e.href ?? "") : null;
	if (n === "hr") return U("hr", {});
	if (a && pm(ah(e), a)) {
		let t = U(th, {
			href: a,
			dir: "ltr",
			children: a.replace(/^mailto:/, "")
		});
		return [
			ah(e),
			" (",
			t,
			")"
		];
	}
	let o = r.map((e) => rh(e, t || a !== null));
	return a ? U(th, {
		href: a,
		children: o
	}) : n === "a" ? t || !e.href || e.href === ah(e) ? o : [o, ` (${e.href})`] : y(n, n === "code" || n === "pre" ? { dir: "ltr" } : { value: i }, o);
}
function ih({ text: e, markdown: t }) {
	let n = t ? hm.value?.parse : void 0;
	return U("div", {
		class: "text",
		dir: "auto",
		children: N(() => n?.(e)?.map((e) => rh(e)) ?? U(nh, { text: e }), [e, n])
	});
}
var ah = (e) => typeof e == "string" ? e : e.children.map(ah).join("") + ([
	"p",
	"li",
	"pre"
].includes(e.tag) ? " " : ""), oh = (e) => hm.value?.parse(e)?.map(ah).join("").trim() ?? e;
// src/talk/content/Choices.tsx
function sh({ content: e, given: t, pick: n }) {
	let { type: r, items: i, multiple: a, button: o } = e, s = gp(i, ({ section: e = "" }) => e), c = (e) => s.map(([t, n]) => U("div", {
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
			t.length && uh(() => n({ picked: t }))(e);
		},
		children: [c((e) => U("label", {
			class: "reply",
			children: [U("input", {
				type: "checkbox",
				name: "picked",
				value: e.id
			}), U(ch, { item: e })]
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
			onClick: uh(() => n({ picked: [e.id ?? ""] })),
			children: [U(ch, { item: e }), U(es, { turn: !0 })]
		}, e.id))
	}) : U(x, { children: c((e) => U(lh, {
		item: e,
		isPicked: !!t?.picked?.includes(e.id ?? "")
	}, e.id)) });
}
var ch = ({ item: { title: e, text: t } }) => U("span", {
	class: "grow",
	dir: "auto",
	children: [U("b", { children: e }), t && U("span", {
		class: "soft",
		children: t
	})]
});
function lh({ item: e, isPicked: t }) {
	return U("span", {
		class: `reply ${t ? "picked" : ""}`,
		dir: "auto",
		title: e.text,
		children: [t && U(fo, { size: "small" }), e.title]
	});
}
var uh = (e) => ({ currentTarget: t }) => {
	let n = t instanceof Element ? t.closest(".roll") : null;
	e(), n?.focus({ preventScroll: !0 });
};
// src/talk/content/Links.tsx
function dh({ content: e, pictures: t }) {
	return U("div", {
		class: "rich",
		children: e.items.map(({ title: n, text: r, image: i, url: a, file: o }, s) => U("div", {
			class: "slide",
			children: [
				t && U(hh, { url: i ?? (e.type === "media" ? a : void 0) }),
				a ? U(mh, {
					url: a,
					title: n || ph(a)
				}) : U(fh, {
					title: n,
					file: o
				}),
				r && U("span", {
					class: "soft",
					dir: "auto",
					children: U(nh, { text: r })
				})
			]
		}, s))
	});
}
var fh = ({ title: e, file: t }) => U("span", {
	class: "row",
	"data-file": t,
	children: [U(fs, {}), U("b", {
		dir: "auto",
		children: e
	})]
}), ph = (e) => {
	let t = lm(e);
	return t ? new URL(t).host : e;
};
function mh({ url: e, title: t }) {
	return /^https:\/\//i.test(e) ? U("a", {
		class: "reply",
		href: e,
		target: "_blank",
		rel: "noopener noreferrer nofollow",
		title: e,
		children: [
			U(ss, { size: "small" }),
			U("span", {
				class: "grow",
				dir: "auto",
				children: t
			}),
			U(es, { turn: !0 })
		]
	}) : U("span", {
		dir: "auto",
		children: t
	});
}
function hh({ url: e }) {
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
var gh = {
	email: "email",
	phone: "tel",
	date: "date"
}, _h = {
	email: "email",
	phone: "tel"
}, eg = ({ at: e = "", minutes: t }) => t ? `${sa(e)} – ${sa(Date.parse(e) + t * 6e4)}` : sa(e), tg = {
	quick_replies: sh,
	list: sh,
	time: function({ content: e, given: t, pick: n }) {
		return U("div", {
			class: "rich",
			children: gp(e.items, ({ at: e = "" }) => da(e)).map(([e, r]) => U("div", {
				class: "picks times",
				role: "group",
				"aria-label": e,
				children: [U("b", {
					class: "section",
					children: e
				}), r.map((e) => n ? U("button", {
					type: "button",
					class: "reply",
					title: la(e.at ?? ""),
					onClick: uh(() => n({ picked: [e.id ?? ""] })),
					children: eg(e)
				}, e.id) : U(lh, {
					item: { title: eg(e) },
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
					r && U(hh, { url: a }),
					U("b", {
						dir: "auto",
						children: e
					}),
					i && U("span", {
						class: "soft",
						dir: "auto",
						children: U(nh, { text: i })
					}),
					o.map(({ id: e = "", title: r, url: i }) => i ? U(mh, {
						url: i,
						title: r
					}, r) : n ? U("button", {
						type: "button",
						class: "reply",
						onClick: uh(() => n({ picked: [e] })),
						children: r
					}, e) : U(lh, {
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
				Object.keys(r).length && uh(() => n({ values: r }))(e);
			},
			children: [r.map(({ id: e = "", title: t, text: n, input: r = "text", required: i = !1, choices: a }) => U(ms, {
				name: e,
				label: t,
				hint: n ?? (i ? void 0 : V("form.optional")),
				required: i,
				type: gh[r] ?? "text",
				inputMode: r === "number" ? "decimal" : void 0,
				autocomplete: _h[r] ?? "on",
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
	link: dh,
	media: dh
};
function ng({ content: e, given: t, pick: n, pictures: r = !1 }) {
	let i = tg[e.type];
	return i ? U(i, {
		content: e,
		given: t,
		pick: n,
		pictures: r
	}) : null;
}
function rg({ event: e, talk: t, customer: n }) {
	let { content: r, seq: i } = e;
	if (!r) return null;
	let a = t.outbox.value.find(({ frame: e, state: t }) => e.answer?.to === i && t !== "refused"), o = t.answers.value.get(i) ?? a?.frame.answer;
	if (!n) return U(ng, {
		content: r,
		given: o
	});
	let s = n === "over" || !!o || r.type === "quick_replies" && t.hasSpokenSince(i);
	return s && ![
		"cards",
		"link",
		"media"
	].includes(r.type) ? null : U(ng, {
		content: r,
		given: o,
		pick: s ? void 0 : (e) => n(pp(r, e), {
			to: i,
			...e
		}),
		pictures: !0
	});
}
// src/talk/files/Attach.tsx
function ig({ talk: e, audience: t = "all", low: n = !1 }) {
	let { files: r } = e, i = M(null), a = !!r?.limits.value?.allowed, o = M(t);
	return o.current = t, j(() => void r?.ask(), [r]), j(() => {
		let e = i.current?.closest("section");
		if (r && e && a) return og(e, (e) => r.add(e, o.current));
	}, [r, a]), !r || !a ? null : U(x, { children: [U("input", {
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
		icon: ns,
		onClick: () => i.current?.click()
	})] });
}
var ag = (e) => [...e?.files ?? []];
function og(e, t) {
	let n = new AbortController(), r = (t, r) => e.addEventListener(t, r, { signal: n.signal }), i = (t) => e.classList.toggle("drops", t);
	return r("paste", (e) => {
		let n = ag(e.clipboardData);
		n.length && !e.clipboardData?.types.includes("text/plain") && (e.preventDefault(), t(n));
	}), r("dragover", (e) => {
		e.dataTransfer?.types.includes("Files") && (e.preventDefault(), i(!0));
	}), r("dragleave", (t) => {
		e.contains(t.relatedTarget) || i(!1);
	}), r("drop", (e) => {
		i(!1);
		let n = ag(e.dataTransfer);
		n.length && (e.preventDefault(), t(n));
	}), () => {
		i(!1), n.abort();
	};
}
// src/talk/files/Sendings.tsx
var sg = [
	410,
	413,
	415,
	422
];
function cg({ talk: e }) {
	let { files: t } = e;
	return t?.sending.value.length ? U("div", {
		class: "pending files",
		role: "group",
		"aria-label": V("file.pending"),
		children: t.sending.value.map((t) => U(lg, {
			one: t,
			talk: e
		}, t.id))
	}) : null;
}
function lg({ one: { id: e, file: t, sent: n, audience: r, refusal: i }, talk: a }) {
	let o = z(t.name), s = () => a.files?.drop(e);
	return U("div", {
		class: `message mine last ${i ? "refused" : "sending"} ${r === "all" ? "" : "hushed"}`,
		children: [U("div", {
			class: "what file",
			children: [
				U(fs, { size: "large" }),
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
					icon: ls,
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
				U("p", { children: ra(i) }),
				!sg.includes(i.status ?? 0) && U(G, {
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
				sent: ta(n),
				all: ta(t.size)
			})
		})]
	});
}
// src/talk/Pending.tsx
function ug({ talk: e, onTakeBack: t, explain: n = ra, nameOfWrite: r = () => "", acts: i, id: a }) {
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
							children: U(nh, { text: a.frame.content ? hp(o, a.frame.content) : o })
						})
					}),
					s ? U(dg, {
						entry: a,
						why: n(a.refusal ?? {}),
						talk: e,
						onTakeBack: t
					}) : U("span", {
						class: "at state",
						children: [U(go, { size: "small" }), V("talk.sending")]
					}),
					i?.(a)
				]
			}, a.frame.id);
		})
	});
}
function dg({ entry: e, why: t, talk: n, onTakeBack: r }) {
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
var fg = {
	empty: "talk.endedEmpty",
	longest_wait: "talk.endedWait",
	idle: "talk.endedIdle"
};
function pg(e) {
	return z(e?.nick || V("talk.someone"));
}
var mg = (e, t) => {
	let n = (e, n) => {
		let r = t.party(n);
		return t.isMine(n) || !r || r.role === "flow" ? null : V(e, { name: pg(r) });
	};
	switch (e.type) {
		case "joined": return n("talk.joined", e.party.party);
		case "left": return e.reason === "closed" ? null : n("talk.left", e.party);
		case "away": return n("talk.away", e.party);
		case "back": return n("talk.back", e.party);
		case "closed": return V(fg[e.why] ?? "talk.ended");
		case "notice": return e.kind === "nick" ? V("talk.renamed", { name: z(e.nick ?? "") }) : e.kind === "file" ? V("talk.file", {
			name: pg(t.party(e.by)),
			file: z(e.name ?? "")
		}) : null;
		default: return null;
	}
};
// src/talk/timeline/Author.tsx
function hg({ label: e, by: t, talk: n }) {
	return e ? U("p", {
		class: "author",
		children: e
	}) : U("span", {
		class: "unseen",
		children: [n.isMine(t) ? V("talk.you") : pg(n.parties.value.get(t ?? 0)), ": "]
	});
}
// src/talk/files/SharedFile.tsx
var gg = [
	"image/png",
	"image/jpeg",
	"image/gif",
	"image/webp"
];
function _g({ event: e, talk: t, isGone: n, whisper: r, author: i, isStaff: a }) {
	let { name: o = "", bytes: s = 0, mime: c = "", seq: l, by: u, at: d } = e, f = t.isMine(u), p = L(!1), m = () => t.files?.link(l, !0).then(({ url: e }) => {
		p.value = !1, location.assign(`${e}?download=1`);
	}, () => p.value = !0), h = gg.includes(c) && !!t.files && !p.value;
	return U("div", {
		class: `message shared last ${r ? "whisper" : f ? "mine" : `theirs ${t.party(u)?.role ?? ""}`}`,
		"data-seq": l,
		"data-id": e.id,
		children: [
			r && U(po, {}),
			!r && !f && U(hs, {
				name: t.party(u)?.nick ?? "",
				ours: !0
			}),
			U("div", {
				class: `what ${h && !n ? "picture" : "file"}`,
				children: [
					r ? U("b", { children: r }) : U(hg, {
						label: i,
						by: u,
						talk: t
					}),
					n ? U("p", {
						class: "soft",
						children: V("file.gone", { file: z(o) })
					}) : h ? U(e_, {
						seq: l,
						name: o,
						talk: t,
						onTrouble: () => p.value = !0
					}) : U("button", {
						type: "button",
						class: "open",
						onClick: m,
						disabled: !t.files,
						children: [
							U(fs, { size: "large" }),
							U("span", {
								class: "cut",
								dir: "auto",
								children: o
							}),
							U("span", {
								class: "soft",
								children: ta(s)
							}),
							t.files && U(cs, {}),
							t.files && U("span", {
								class: "unseen",
								children: V("file.save")
							})
						]
					}),
					p.value && !n && U("p", {
						class: "trouble",
						children: V("file.trouble")
					})
				]
			}),
			U("span", {
				class: "at",
				children: [!n && t.files?.through === "" && (f || a) && U(t_, {
					seq: l,
					name: o,
					talk: t
				}), U("time", {
					dateTime: d,
					title: la(d),
					children: sa(d)
				})]
			})
		]
	});
}
function e_({ seq: e, name: t, talk: n, onTrouble: r }) {
	let i = L(""), a = L(0), o = (t) => n.files?.link(e, t).then((e) => i.value = e.url, r);
	j(() => void o(!1), [e]);
	let s = (t) => {
		if (t.button > 1) return;
		t.preventDefault();
		let i = window.open("about:blank");
		i && (i.opener = null), n.files?.link(e, !0).then((e) => i ? i.location.replace(e.url) : location.assign(`${e.url}?download=1`), () => {
			i?.close(), r();
		});
	}, c = () => n.files?.link(e).then((e) => i.value = e.url, () => {});
	return U("a", {
		href: i.value || void 0,
		target: "_blank",
		rel: "noopener noreferrer",
		onClick: s,
		onAuxClick: s,
		onPointerEnter: c,
		onFocus: c,
		"aria-label": V("file.open", { file: z(t) }),
		children: U("img", {
			src: i.value || void 0,
			alt: t,
			onLoad: () => a.value = 0,
			onError: () => {
				i.value && (a.value += 1, a.value > 1 ? r() : o(!0));
			}
		})
	});
}
function t_({ seq: e, name: t, talk: n }) {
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
		icon: ls,
		onClick: i
	});
}
// src/talk/timeline/Day.tsx
var n_ = I(Date.now());
setInterval(() => {
	new Date().getDate() !== new Date(n_.value).getDate() && (n_.value = Date.now());
}, 3e4);
function r_({ at: e }) {
	return U("p", {
		class: "day",
		children: da(e, n_.value)
	});
}
// src/talk/timeline/Message.tsx
function i_({ event: e, talk: t, original: n, shown: r = e.text }) {
	let i = n && t.originals.value.get(e.seq), a = t.party(e.by)?.role, o = e.by === void 0 || a !== void 0 && a !== "customer";
	return U(x, { children: [U(ih, {
		text: i ? i.text : r,
		markdown: o
	}), i && U("p", {
		class: "original",
		children: n(i.until)
	})] });
}
var a_ = ({ at: e }) => U("time", {
	dateTime: e,
	title: la(e),
	children: sa(e)
});
function o_({ row: e, talk: t, customer: n, whisper: r, author: i, original: a }) {
	let { event: o, mine: s, last: c } = e;
	if (r !== null) return U(c_, {
		event: o,
		to: r,
		talk: t,
		original: a
	});
	let l = t.parties.value.get(o.by ?? 0), u = o.type === "message" ? o.content : void 0, d = o.type === "message" && U(rg, {
		event: o,
		talk: t,
		customer: n
	}), f = !l || l.role === "bot" || l.role === "flow";
	return U("div", {
		class: `message ${s ? "mine" : `theirs ${!l || l.role === "flow" ? "system" : l.role}`} ${c ? "last" : ""}`,
		"data-seq": o.seq,
		"data-id": o.id,
		children: [
			!s && (c ? U(hs, {
				name: l?.nick ?? "",
				ours: !f,
				...f ? { icon: ds } : {}
			}) : U("span", { class: "face none" })),
			U("div", {
				class: "what",
				children: [
					U(hg, {
						label: i,
						by: o.by,
						talk: t
					}),
					U(i_, {
						event: o,
						talk: t,
						original: a,
						shown: u ? hp(o.text, u) : o.text
					}),
					!n && d
				]
			}),
			n && d,
			U("span", {
				class: "at",
				children: [s && U(s_, {
					seq: o.seq,
					talk: t
				}), U(a_, { at: o.at })]
			})
		]
	});
}
function s_({ seq: e, talk: t }) {
	let n = t.read.value >= e;
	return U(x, { children: [U(n ? ho : fo, { size: "small" }), U("span", {
		class: "mark",
		children: V(n ? "talk.read" : "talk.sent")
	})] });
}
function c_({ event: e, to: t, ...n }) {
	return U("div", {
		class: `message whisper ${e.type}`,
		"data-seq": e.seq,
		"data-id": e.id,
		children: [
			U(po, {}),
			U("div", {
				class: "what",
				children: [U("b", { children: t }), U(i_, {
					event: e,
					...n
				})]
			}),
			U("span", {
				class: "at",
				children: U(a_, { at: e.at })
			})
		]
	});
}
function l_({ event: e, talk: t }) {
	let n = e.url ?? "";
	return U("p", {
		class: "event",
		"data-seq": e.seq,
		children: [
			V("talk.shared", { name: t.isMine(e.by) ? V("talk.you") : pg(t.parties.value.get(e.by ?? 0)) }),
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
var u_ = (e) => `e${e.seq}`;
function d_(e, { talk: t, tell: n, unread: r }) {
	let i = [], a = new Set(e.flatMap((e) => e.type === "file_gone" ? [e.of] : [])), o;
	for (let s of e) {
		let e = f_(s, t, n, a);
		e && (o && ua(o.at, s.at) === 0 || i.push({
			kind: "day",
			key: `d${s.seq}`,
			at: s.at
		}), r !== void 0 && s.seq >= r && (o?.seq ?? 0) < r && i.push({
			kind: "new",
			key: "new"
		}), p_(i.at(-1), e), i.push(e), o = s);
	}
	return i;
}
function f_(e, t, n, r) {
	if (e.type === "message" || e.type === "note") return {
		kind: "message",
		key: u_(e),
		event: e,
		mine: t.isMine(e.by),
		last: !0
	};
	if (e.type === "notice" && e.kind === "url") return {
		kind: "link",
		key: u_(e),
		event: e
	};
	if (e.type === "notice" && e.here) return {
		kind: "file",
		key: u_(e),
		event: e,
		isGone: r.has(e.seq)
	};
	let i = n(e);
	return i === null ? null : {
		kind: "line",
		key: u_(e),
		event: e,
		text: i
	};
}
function p_(e, t) {
	if (e?.kind !== "message" || t.kind !== "message") return;
	let n = e.event.by === t.event.by && e.event.audience === t.event.audience, r = Date.parse(t.event.at) - Date.parse(e.event.at) < 6e4;
	n && r && (e.last = !1);
}
// src/talk/timeline/Timeline.tsx
var m_ = 120, h_ = 80;
function g_({ talk: e, tell: t = mg, whisper: n, author: r, original: i, customer: a, unread: o, id: s, children: c }) {
	let l = M(null), u = M(!0), d = M(0), f = M(0), p = L(m_), m = N(() => er(() => (e.parties.value, d_(e.events.value, {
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
		e && g && (f.current = e.scrollHeight - e.scrollTop, p.value += m_);
	};
	return st(() => {
		l.current && f.current && (l.current.scrollTop = l.current.scrollHeight - f.current), f.current = 0;
	}, [p.value]), st(_), st(() => void (hm.peek() ? Promise.resolve() : _m ??= eh()), []), j(() => {
		let { current: e } = l;
		if (!e) return;
		let t = new ResizeObserver(_);
		t.observe(e);
		for (let n of e.children) t.observe(n);
		return () => t.disconnect();
	}, []), U("section", {
		class: "roll",
		ref: l,
		onScroll: () => {
			let { current: e } = l;
			if (!e) return;
			let t = e.scrollTop < d.current;
			d.current = e.scrollTop;
			let n = e.scrollHeight - e.scrollTop - e.clientHeight < h_;
			u.current = n || u.current && !t, e.scrollTop < h_ ? v() : u.current && p.value > m_ && (p.value = m_);
		},
		tabIndex: 0,
		role: "group",
		"aria-label": V("talk.messages"),
		children: U("div", {
			class: r ? "flow authored" : "flow",
			children: [
				g && U("button", {
					type: "button",
					class: "button bare earlier",
					onClick: v,
					children: V("talk.earlier")
				}),
				U("div", {
					class: "log",
					id: s,
					role: "log",
					"aria-label": V("talk.messages"),
					"aria-relevant": "additions",
					children: h.map((t) => U(__, {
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
function __({ row: e, talk: t, whisper: n, author: r, original: i, customer: a }) {
	switch (e.kind) {
		case "day": return U(r_, { at: e.at });
		case "new": return U("p", {
			class: "fresh",
			children: V("talk.new")
		});
		case "line": return U("p", {
			class: `event ${e.event.type}`,
			"data-seq": e.event.seq,
			children: e.text
		});
		case "link": return U(l_, {
			event: e.event,
			talk: t
		});
		case "file": return U(_g, {
			event: e.event,
			isGone: e.isGone,
			talk: t,
			isStaff: !!n,
			author: r?.(e.event, t),
			whisper: n?.(e, t) ?? null
		});
		case "message": return U(o_, {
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
function e1({ talk: e }) {
	return U("div", {
		class: "writing",
		children: [...e.writing.value].map(([t, n]) => {
			let r = e.parties.value.get(t);
			return U("div", {
				class: "message theirs last",
				children: [U(hs, {
					name: r?.nick ?? "",
					ours: r?.role !== "customer"
				}), U("div", {
					class: "what",
					children: [U("span", {
						class: "unseen",
						children: V("talk.typing", { name: pg(r) })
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
var t1 = (e, t) => {
	switch (e.type) {
		case "queued": return H("event.queued", { queue: e.queue });
		case "offered": return H("event.offered", { agent: e.agent });
		case "assigned": return H("event.assigned", { agent: e.agent });
		case "concluded": return H("event.concluded", { agent: e.agent });
		case "transferred": return H("event.transferred", { to: e.to?.agent ?? e.to?.queue ?? "" });
		case "disposition": return H("event.disposition", { code: e.code });
		case "data": return H("event.data", { data: n1(e.set) });
		case "idle_alert": return H("event.idle");
		case "stopped": return H("event.stopped");
		default: return mg(e, t);
	}
}, n1 = (e = {}) => Object.entries(e).map(([e, t]) => `${e} = ${z(String(t))}`).join(", "), r1 = (e) => H("talk.original", { time: sa(e) });
function i1(e, t) {
	let n = t.party(e.by), r = e.by_staff ?? e.by_integration, i = !n && r ? z(r) : pg(n);
	return e.type === "note" ? n || r ? H("event.noteFrom", { name: i }) : H("event.note") : typeof e.audience == "object" ? H("event.toOne", {
		name: i,
		only: pg(t.party(e.audience.only))
	}) : e.audience === "staff" ? H("event.toColleagues", { name: i }) : e.audience === "supervisors" ? H("event.toSupervisors", { name: i }) : null;
}
// src/staff/tell.ts
function a1(e) {
	switch (e.type) {
		case "queued": return {
			...e,
			queue: uf(e.queue)
		};
		case "offered":
		case "assigned":
		case "concluded": return {
			...e,
			agent: ff(e.agent)
		};
		case "transferred": {
			let { agent: t, queue: n } = e.to;
			return {
				...e,
				to: t ? { agent: ff(t) } : { queue: uf(n ?? "") }
			};
		}
		case "disposition": return {
			...e,
			code: pf(e.code)
		};
		default: return e;
	}
}
var o1 = ["offered", "assigned"], s1 = (e, t) => o1.includes(e.type) ? null : t1(a1(e), t);
function c1({ by: e, by_staff: t, by_integration: n }, r) {
	let i = r.parties.value.get(e ?? 0), a = i?.role ?? (t ? "agent" : n ? "integration" : "flow"), o = i?.nick || (t ? ff(t) : n);
	return [a !== "flow" && o && z(o), H(`role.${a}`)].filter(Boolean).join(" · ");
}
// src/staff/record.ts
async function l1(e, t = "") {
	let { events: n } = await Z("GET", `v1/records/${e}/transcript${t && `?through=${t}`}`, {
		token: $.peek()?.token ?? "",
		limit: 6e4
	}), r = new hu({
		session: e,
		store: new gc("sessionStorage", "holdfast.past."),
		isMe: (e) => e.agent === $.peek()?.agent,
		token: () => $.peek()?.token ?? "",
		through: t,
		carry: () => {},
		renew: () => {}
	});
	for (let e of n) r.hear({ event: e });
	return r;
}
// src/staff/address.ts
function u1() {
	let e = [...new URLSearchParams(location.search)].filter(([, e]) => e !== "");
	return Object.fromEntries(e);
}
var d1 = I(u1());
addEventListener("popstate", () => d1.value = u1());
function f1(e, { step: t = !1 } = {}) {
	let n = Object.entries({
		...d1.peek(),
		...e
	}).filter(([, e]) => e !== ""), r = new URLSearchParams(n).toString(), i = `${location.pathname}${r && `?${r}`}`;
	t ? history.pushState(null, "", i) : history.replaceState(null, "", i), d1.value = Object.fromEntries(n);
}
export { gc as $, si as $t, pf as A, es as At, iu as B, ma as Bt, tp as C, no as Ct, cf as D, _o as Dt, ff as E, lo as Et, id as F, co as Ft, hl as G, la as Gt, ru as H, da as Ht, nd as I, us as It, tl as J, V as Jt, fl as K, oa as Kt, ed as L, oo as Lt, af as M, ao as Mt, sf as N, is as Nt, lf as O, os as Ot, gd as P, ts as Pt, sl as Q, ui as Qt, du as R, _a as Rt, np as S, fs as St, hf as T, rs as Tt, ml as U, ua as Ut, eu as V, ca as Vt, pl as W, fa as Wt, $ as X, z as Xt, el as Y, B as Yt, ul as Z, R as Zt, hp as _, go as _t, s1 as a, ar as an, _s as at, cp as b, cs as bt, e1 as c, ct as cn, ec as ct, cg as d, x as dn, ms as dt, L as en, X as et, ig as f, pe as fn, so as ft, oh as g, ns as gt, ih as h, fo as ht, c1 as i, er as in, J as it, df as j, as as jt, uf as k, uo as kt, g_ as l, M as ln, G as lt, nh as m, ds as mt, d1 as n, an as nn, ic as nt, r1 as o, I as on, K as ot, ng as p, ps as pt, gl as q, sa as qt, l1 as r, nn as rn, Y as rt, i1 as s, N as sn, q as st, f1 as t, ii as tn, Z as tt, ug as u, j as un, hs as ut, mp as v, ls as vt, ep as w, po as wt, rp as x, mo as xt, dp as y, io as yt, au as z, U as zt };
