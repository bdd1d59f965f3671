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
		for (var t, n, s, c, l, u, f, p = 1; r.length;) if (e.__k && e.__k(), r.length > p && r.sort(o), t = r.shift(), p = r.length, t && 8 & t.__g && (l = t.__P) && (c = (n = t.__v).__e, u = [], f = [], (s = _({ constructor: d }, n)).__v = n.__v + 1, e.vnode && e.vnode(s), ae(l, s, n, t.__n, l.namespaceURI, 32 & n.__u ? [c] : null, u, c || ee(n), 32 & n.__u, f), s.__v = n.__v, s.__.__k[s.__i] = s, D(u, s, f), n.__ = n.__e = null, s.__e != c)) for (; (s = s.__) && s.__c && !s.props.__P;) s.__e = null, s.__k.some(function(e) {
			return e && (s.__e = e.__e);
		});
	} finally {
		(a = r.length) && (i || queueMicrotask)(C);
	}
}
function te(e, t, n, r, i, a, o, s, c, l, u) {
	var d, m, g, _, v, y, b, x = r.__k || p;
	for (h(t) || (t = [t]), c = w(n, t, x, c, y = t.length), d = 0; d < y; d++) (g = n.__k[d]) != null && (m = ~g.__i && x[g.__i] || f, g.__i = d, b = ae(e, g, m, i, a, o, s, c, l, u), _ = g.__e, (m.ref != g.ref || 8 & m.__u) && (m.ref && le(m.ref, null, g, m), g.ref && u.push(g.ref, g.__c || _, g)), v ||= _, !(4 & g.__u) || g.__v && c && c == m.__e && typeof g.type == "function" ? typeof g.type == "function" && b !== void 0 ? c = b : _ && (c = _.nextSibling) : c = T(g, c, e, !m.__v), m.__ && (m.__ = m.__e = null), g.__u &= -21);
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
	if (_) for (a = 0; a < g; a++) !(s = n[a]) || 2 & s.__u || (s.__e == r && (r = ee(s)), ue(s, s));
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
function E(e, t, n) {
	n ??= "", t[0] == "-" ? e.setProperty(t, n) : e[t] = n;
}
function re(e, t, n, r, i) {
	var a, o;
	if (t == "style") {
		if (typeof n == "string") e.style.cssText = n;
		else {
			if (typeof r == "string" && (e.style.cssText = r = ""), r) for (t in r) n && t in n || E(e.style, t);
			if (n) for (t in n) r && n[t] === r[t] || E(e.style, t, n[t]);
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
function ae(t, n, r, i, a, o, s, c, l, u) {
	var f, m, h, g, y, S, C, w, T, ne, E, re, ie, ae, D, le, O, k, A = n.type;
	if (n.constructor !== d) return null;
	128 & r.__u && (l = 32 & r.__u, f = r.__c.__z) && (n.__u |= l, m = o = [], f.nodeType == 8 ? c = oe(f, o) : o.push(f), c = o[0] || c), (f = e.__b) && f(n);
	e: if (typeof A == "function") {
		h = s.length;
		try {
			if (w = n.props, T = (f = A.prototype) && f.render, ne = (f = A.contextType) && i[f.__c], E = f ? ne ? ne.props.value : f.__ : i, (g = r.__c) ? (n.__c = g, 2 & g.__g && (g.__g |= 1)) : (T ? n.__c = g = new A(w, E) : (n.__c = g = new x(w, E), g.constructor = A, g.render = de), ne && ne.sub(g), g.state || (g.state = {}), g.__n = i, g.__g |= 8, g.__h = [], g.__k = []), T && (g.__s || (g.__s = g.state), A.getDerivedStateFromProps && (g.__s == g.state && (g.__s = _({}, g.__s)), _(g.__s, A.getDerivedStateFromProps(w, g.__s)))), y = g.props, S = g.state, g.__v = n, r.__c) {
				if (w !== y && T && !A.getDerivedStateFromProps && g.componentWillReceiveProps && g.componentWillReceiveProps(w, E), n.__v == r.__v && !(8 & g.__g) || !(4 & g.__g) && g.shouldComponentUpdate && !1 === g.shouldComponentUpdate(w, g.__s, E)) {
					n.__v != r.__v && (g.props = w, g.state = g.__s, g.__g &= -9), n.__e = r.__e, n.__k = r.__k, n.__k.some(function(e) {
						e && (e.__ = n);
					}), p.push.apply(g.__h, g.__k), g.__k = [], g.__h.length && s.push(g), c = ee(r);
					break e;
				}
				g.componentWillUpdate && g.componentWillUpdate(w, g.__s, E), T && g.componentDidUpdate && g.__h.push(function() {
					g.componentDidUpdate(y, S, C);
				});
			} else T && !A.getDerivedStateFromProps && g.componentWillMount && g.componentWillMount(), T && g.componentDidMount && g.__h.push(g.componentDidMount);
			g.context = E, g.props = w, g.__P = t, g.__g &= -5, re = e.__r, ie = T ? 1 : 25;
			do
				g.__g &= -9, re && re(n), f = g.render(g.props, g.state = g.__s, g.context);
			while (8 & g.__g && --ie);
			T && (p.push.apply(g.__h, g.__k), g.__k = []), g.state = g.__s, g.getChildContext && (i = _({}, i, g.getChildContext())), T && r.__c && g.getSnapshotBeforeUpdate && (C = g.getSnapshotBeforeUpdate(y, S)), ae = f && f.type === b && f.key == null ? f.props.children : f, w.__P && (f = c, a = (t = w.__P).namespaceURI, l = o = null, r.props && r.props.__P != t && (r.__k.some(function(e) {
				e && ue(e, e);
			}), r.__k = null), c = r.__k && ee(r, 0)), c = te(t, ae, n, r, i, a, o, s, c, l, u), w.__P && (n.__e = null, c = f), n.__u &= -161, m && m.some(v), g.__h.length && s.push(g), 1 & g.__g && (g.__g &= -4);
		} catch (t) {
			if (s.length = h, n.__v = null, l || o) {
				if (t && t.then) {
					if (n.__u |= 128 | l, o) {
						for (~(O = o.indexOf(c || void 0)) || (O = o.length); (k = o[O - 1]) && k.nodeType == 8;) O--;
						for (; O < o.length; O++) if (k = o[O]) {
							if (o[O] = null, D) {
								if (k == le) break;
							} else {
								if (k.nodeType != 8) break;
								k.data.startsWith("$s") && (le = oe(D = k));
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
	} else c = n.__e = ce(r.__e, n, r, i, a, o, s, l, u, t);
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
function D(t, n, r) {
	for (var i = 0; i < r.length;) le(r[i++], r[i++], r[i++]);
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
function le(t, n, r, i) {
	try {
		typeof t == "function" ? n ? n.__x = t(n) || 1 : (i &&= i.__c || i.__e) && (n = i.__x) && (i.__x = null, typeof n == "function" ? n() : t(null)) : t.current = n;
	} catch (t) {
		e.__e(t, r);
	}
}
function ue(t, n, r) {
	var i, a, o, s;
	if (e.unmount && e.unmount(t), !(i = t.ref) || i.current && i.current != t.__e || le(i, null, n, t), i = t.__c) {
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
function O(t, n) {
	var r, i, a, o;
	e.__ && e.__(t, n), n.nodeType == 9 && (n = n.documentElement), i = (r = t && 32 & t.__u) ? null : n.__k, n.__k = y(b, { children: [t] }), a = [], o = [], ae(n, n.__k, i || f, f, n.namespaceURI, i ? null : n.firstChild ? g.call(n.childNodes) : null, a, i ? i.__e : n.firstChild, r, o), D(a, n.__k, o), n.__k.props.children = null;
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
var k = {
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
}, A, j, et, tt = Object.is, nt = 0, rt = [], it = [], M = e, at = M.__r, ot = M.diffed, st = M.__c, ct = M.unmount;
function lt(e) {
	var t = A++;
	M.__h && M.__h(j, t, nt || e), nt = 0;
	var n = j.__H || (j.__H = {
		__: [],
		__h: []
	});
	return n.__[t] || (n.__[t] = {});
}
function N(e, t) {
	var n = lt(3);
	!M.__s && un(n.__H, t) && (n.__P = !0, n.__ = e, n.u = t, j.__H.__h.push(n));
}
function ut(e, t) {
	var n = lt(4);
	!M.__s && un(n.__H, t) && (n.__P = !1, n.__ = e, n.u = t, j.__h.push(n));
}
function P(e) {
	return nt = 5, dt(function() {
		return { current: e };
	}, []);
}
function dt(e, t) {
	var n = lt(7);
	return un(n.__H, t) && (n.__ = e(), n.__H = t), n.__;
}
function en(e, t) {
	return nt = 8, dt(function() {
		return e;
	}, t);
}
function tn() {
	for (var e = lt(11), t = j.__v; !e.__;) {
		var n = t.__c || t, r = n.__m || !t.__ && (n.__m = ["P0", 0]);
		r && (e.__ = r[0] + "-" + r[1]++), t = t.__;
	}
	return e.__;
}
function nn(e) {
	for (var t, n = [], r = function() {
		try {
			cn(t);
		} catch (r) {
			e ? M.__e(r, { __: (t = t.__P) && t.__v }) : (t.__c = function() {
				throw r;
			}, n.push(t));
		}
	}; t = it.shift();) r();
	it = n;
}
function rn() {
	var e;
	do
		for (nn(1); e = rt.shift();) {
			var t = e.__H;
			if (e.__P && t) try {
				t.__h.some(cn), t.__h.some(ln), t.__h = [];
			} catch (n) {
				t.__h = [], M.__e(n, e.__v);
			}
		}
	while (it.length);
}
M.__k = nn, M.__r = function(e) {
	at && at(e);
	var t = e.__c, n = t.__H;
	n && (j == t ? t.__h = [] : (n.__h.some(cn), n.__h.some(ln)), n.__h = [], n.__.some(function(e) {
		e.__N && (e.__ = e.__N), e.u = e.__N = void 0;
	})), j = t, A = 0;
}, M.diffed = function(e) {
	ot && ot(e);
	var t = e.__c;
	t && t.__H && (t.__H.__h.length && sn(rt.push(t)), t.__H.__.some(function(e) {
		e.u && (e.__H = e.u);
	})), j = null;
}, M.__c = function(e, t) {
	t.some(function(e) {
		try {
			e.__h.some(cn), e.__h = e.__h.filter(function(e) {
				return !e.__ || ln(e);
			});
		} catch (t) {
			e.__h = [function() {
				throw t;
			}];
		}
	}), st && st(e, t);
}, M.unmount = function(e) {
	ct && ct(e);
	var t, n, r = e.__c;
	r && r.__H && (r.__H.__.some(function(r) {
		try {
			if (r.__P && r.__c) {
				if (n === void 0) {
					for (n = e.__; n && (!n.__c || !n.__c.__P);) n = n.__;
					n &&= n.__c;
				}
				r.__P = n, sn(it.push(r));
			} else cn(r);
		} catch (e) {
			t = e;
		}
	}), r.__H = void 0, t && M.__e(t, r.__v));
};
var an = typeof requestAnimationFrame == "function";
function on(e) {
	var t = function() {
		clearTimeout(n), an && cancelAnimationFrame(r), setTimeout(e);
	}, n = setTimeout(t, 35), r = an && requestAnimationFrame(t);
}
function sn(e) {
	e != 1 && et == M.requestAnimationFrame || ((et = M.requestAnimationFrame) || on)(rn);
}
function cn(e) {
	var t = e.__c;
	typeof t == "function" && (e.__c = void 0, t());
}
function ln(e) {
	e.__c = e.__();
}
function un(e, t) {
	return !e || e.length != t.length || t.some(function(t, n) {
		return !tt(t, e[n]);
	});
}
// node_modules/@preact/signals-core/dist/signals-core.module.js
var dn = Symbol.for("preact-signals");
function er() {
	if (I > 1) I--;
	else {
		var e, t = !1;
		for ((function() {
			var e = cr;
			for (cr = void 0; e !== void 0;) {
				var t = e.S;
				if (t.v === e.v) for (var n = t.t; n !== void 0; n = n.x) n.i === e.i && (n.i = t.i);
				e = e.o;
			}
		})(); ir !== void 0;) {
			var n = ir;
			for (ir = void 0, ar++; n !== void 0;) {
				var r = n.u;
				if (n.u = void 0, n.f &= -3, !(8 & n.f) && dr(n)) try {
					n.c();
				} catch (n) {
					t ||= (e = n, !0);
				}
				n = r;
			}
		}
		if (ar = 0, I--, t) throw e;
	}
}
function tr(e) {
	if (I > 0) return e();
	sr = ++or, I++;
	try {
		return e();
	} finally {
		er();
	}
}
var nr, F = void 0;
function rr(e) {
	var t = F, n = nr;
	nr = F = void 0;
	try {
		return e();
	} finally {
		F = t, nr = n;
	}
}
var ir = void 0, I = 0, ar = 0, or = 0, sr = 0, cr = void 0, lr = 0;
function ur(e) {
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
L.prototype.brand = dn, L.prototype.h = function() {
	return !0;
}, L.prototype.S = function(e) {
	var t = this, n = this.t;
	n !== e && e.e === void 0 && (e.x = n, this.t = e, n === void 0 ? rr(function() {
		var e;
		(e = t.W) == null || e.call(t);
	}) : n.e = e);
}, L.prototype.U = function(e) {
	var t = this;
	if (this.t !== void 0) {
		var n = e.e, r = e.x;
		n !== void 0 && (n.x = r, e.e = void 0), r !== void 0 && (r.e = n, e.x = void 0), e === this.t && (this.t = r, r === void 0 && rr(function() {
			var e;
			(e = t.Z) == null || e.call(t);
		}));
	}
}, L.prototype.subscribe = function(e) {
	var t = this;
	return z(function() {
		var n = t.value;
		rr(function() {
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
	return rr(function() {
		return e.value;
	});
}, Object.defineProperty(L.prototype, "value", {
	get: function() {
		var e = ur(this);
		return e !== void 0 && (e.i = this.i), this.v;
	},
	set: function(e) {
		if (e !== this.v) {
			if (ar > 100) throw Error("Cycle detected");
			{
				let e = this;
				I !== 0 && ar === 0 && e.l !== sr && (e.l = sr, cr = {
					S: e,
					v: e.v,
					i: e.i,
					o: cr
				});
			}
			this.v = e, this.i++, lr++, I++;
			try {
				for (var t = this.t; t !== void 0; t = t.x) t.t.N();
			} finally {
				er();
			}
		}
	}
});
function R(e, t) {
	return new L(e, t);
}
function dr(e) {
	for (var t = e.s; t !== void 0; t = t.n) if (t.S.i !== t.i || !t.S.h() || t.S.i !== t.i) return !0;
	return !1;
}
function ei(e) {
	for (var t = e.s; t !== void 0; t = t.n) {
		var n = t.S.n;
		if (n !== void 0 && (t.r = n), t.S.n = t, t.i = -1, t.n === void 0) {
			e.s = t;
			break;
		}
	}
}
function ti(e) {
	for (var t = e.s, n = void 0; t !== void 0;) {
		var r = t.p;
		t.i === -1 ? (t.S.U(t), r !== void 0 && (r.n = t.n), t.n !== void 0 && (t.n.p = r)) : n = t, t.S.n = t.r, t.r !== void 0 && (t.r = void 0), t = r;
	}
	e.s = n;
}
function ni(e, t) {
	L.call(this, void 0, t), this.x = e, this.s = void 0, this.g = lr - 1, this.f = 4;
}
ni.prototype = new L(), ni.prototype.h = function() {
	if (this.f &= -3, 1 & this.f) return !1;
	if ((36 & this.f) == 32 || (this.f &= -5, this.g === lr)) return !0;
	if (this.g = lr, this.f |= 1, this.i > 0 && !dr(this)) return this.f &= -2, !0;
	var e = F;
	try {
		ei(this), F = this;
		var t = this.x();
		(16 & this.f || this.v !== t || this.i === 0) && (this.v = t, this.f &= -17, this.i++);
	} catch (e) {
		this.v = e, this.f |= 16, this.i++;
	}
	return F = e, ti(this), this.f &= -2, !0;
}, ni.prototype.S = function(e) {
	if (this.t === void 0) {
		this.f |= 36;
		for (var t = this.s; t !== void 0; t = t.n) t.S.S(t);
	}
	L.prototype.S.call(this, e);
}, ni.prototype.U = function(e) {
	if (this.t !== void 0 && (L.prototype.U.call(this, e), this.t === void 0)) {
		this.f &= -33;
		for (var t = this.s; t !== void 0; t = t.n) t.S.U(t);
	}
}, ni.prototype.N = function() {
	if (!(2 & this.f)) {
		this.f |= 6;
		for (var e = this.t; e !== void 0; e = e.x) e.t.N();
	}
}, Object.defineProperty(ni.prototype, "value", { get: function() {
	if (1 & this.f) throw Error("Cycle detected");
	var e = ur(this);
	if (this.h(), e !== void 0 && (e.i = this.i), 16 & this.f) throw this.v;
	return this.v;
} });
function ri(e, t) {
	return new ni(e, t);
}
function ii(e) {
	var t = e.j;
	if (e.j = void 0, typeof t == "function") {
		I++;
		var n = F;
		F = void 0;
		try {
			t();
		} catch (t) {
			throw e.x = void 0, e.f &= -2, e.f |= 8, ai(e), t;
		} finally {
			F = n, er();
		}
	}
}
function ai(e) {
	for (var t = e.s; t !== void 0; t = t.n) t.S.U(t);
	e.s = void 0, ii(e);
}
function oi(e) {
	if (F !== this) throw Error("Out-of-order effect");
	ti(this), F = e, this.f &= -2;
	try {
		8 & this.f && ai(this);
	} finally {
		er();
	}
}
function si(e, t) {
	this.x = e, this.j = void 0, this.s = void 0, this.u = void 0, this.f = 32, this.name = t?.name, nr && nr.push(this);
}
si.prototype.c = function() {
	var e = this.S();
	try {
		if (8 & this.f || this.x === void 0) return;
		var t = this.x();
		typeof t == "function" && (this.j = t);
	} finally {
		e();
	}
}, si.prototype.S = function() {
	if (1 & this.f) throw Error("Cycle detected");
	this.f |= 1, this.f &= -9, ii(this), ei(this), I++;
	var e = F;
	return F = this, oi.bind(this, e);
}, si.prototype.N = function() {
	2 & this.f || (this.f |= 2, this.u = ir, ir = this);
}, si.prototype.d = function() {
	this.x = void 0, this.f |= 8, 1 & this.f || ai(this);
}, si.prototype.dispose = function() {
	this.d();
};
function z(e, t) {
	var n = new si(e, t);
	try {
		n.c();
	} catch (e) {
		throw n.d(), e;
	}
	var r = n.d.bind(n);
	return r[Symbol.dispose] = r, r;
}
// node_modules/@preact/signals/dist/signals.module.js
var ci, li, ui, di = typeof window < "u" && !!window.__PREACT_SIGNALS_DEVTOOLS__, ea = [], ta = [];
z(function() {
	ci = this.N;
})();
function na(t, n) {
	e[t] = n.bind(null, e[t] || function() {});
}
function ra(e) {
	if (ui) {
		var t = ui;
		ui = void 0, t();
	}
	ui = e && e.S();
}
function ia(e) {
	var t = this, r = e.data, i = B(r);
	i.name = "ReactiveDom", i.value = r;
	var a = dt(function() {
		for (var e = t, r = t.__v; r = r.__;) if (r.__c) {
			r.__c.__$f |= 4;
			break;
		}
		var a = ri(function() {
			var e = i.value.value;
			return e === 0 ? 0 : !0 === e ? "" : e || "";
		}), o = ri(function() {
			return !Array.isArray(a.value) && !n(a.value);
		}), s = z(function() {
			if (this.N = da, o.value) {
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
ia.displayName = "ReactiveTextNode", Object.defineProperties(L.prototype, {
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
		value: ia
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
}), na("__b", function(e, t) {
	if (ra(), li = void 0, typeof t.type == "string") {
		var n, r = t.props;
		for (var i in r) if (i !== "children") {
			var a = r[i];
			a instanceof L && (n || (t.__np = n = {}), n[i] = a, r[i] = a.peek());
		}
	}
	e(t);
}), na("__r", function(e, t) {
	if (e(t), t.type !== b) {
		ra();
		var n, r = t.__c;
		r && (r.__$f &= -2, (n = r.__$u) === void 0 && (r.__$u = n = function(e, t) {
			var n;
			return z(function() {
				n = this;
			}, { name: t }), n.c = e, n;
		}(function(e) {
			return function() {
				var t;
				di && ((t = this.y) == null || t.call(this)), e.__$f |= 1, e.setState({});
			};
		}(r), typeof t.type == "function" ? t.type.displayName || t.type.name : ""))), li = r, ra(n);
	}
}), na("__e", function(e, t, n, r) {
	ra(), li = void 0, e(t, n, r);
}), na("diffed", function(e, t) {
	ra(), li = void 0;
	var n;
	if (typeof t.type == "string" && (n = t.__e)) {
		var r = t.__np, i = t.props, a = n.U;
		if (a) for (var o in a) {
			var s = a[o];
			s === void 0 || r && o in r || (s.d(), a[o] = void 0);
		}
		if (r) for (var c in a || (a = {}, n.U = a), r) {
			var l = a[c], u = r[c];
			l === void 0 ? (l = aa(n, c, u, i), a[c] = l) : l.o(u, i);
		}
	}
	e(t);
});
function aa(e, t, n, r) {
	var i = t in e && e.ownerSVGElement === void 0, a = R(n);
	return {
		o: function(e, t) {
			a.value = e, r = t;
		},
		d: z(function() {
			this.N = da;
			var n = a.value.value;
			r[t] !== n && (r[t] = n, i ? e[t] = n : n != null && (!1 !== n || t[4] === "-") ? e.setAttribute(t, n) : e.removeAttribute(t));
		})
	};
}
na("unmount", function(e, t) {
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
}), na("__k", function(e) {
	return rr(e);
}), na("__h", function(e, t, n, r) {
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
function B(e, t) {
	return dt(function() {
		return R(e, t);
	}, []);
}
var oa = typeof requestAnimationFrame > "u" ? setTimeout : function(e) {
	var t = function() {
		clearTimeout(n), cancelAnimationFrame(r), e();
	}, n = setTimeout(t, 35), r = requestAnimationFrame(t);
}, sa = function(e) {
	queueMicrotask(function() {
		queueMicrotask(e);
	});
};
function ca() {
	tr(function() {
		for (var e; e = ea.shift();) ci.call(e);
	});
}
function la() {
	ea.push(this) === 1 && (e.requestAnimationFrame || oa)(ca);
}
function ua() {
	tr(function() {
		for (var e; e = ta.shift();) ci.call(e);
	});
}
function da() {
	ta.push(this) === 1 && (e.requestAnimationFrame || sa)(ua);
}
function eo(e, t) {
	var n = P(e);
	n.current = e;
	var r = li;
	N(function() {
		return z(function() {
			if (this.N = la, !(r && 8 & r.__$f)) return n.current();
		}, t);
	}, []);
}
// src/words/speak.ts
var V = R("en"), to = [
	"ar",
	"fa",
	"he",
	"ur"
], no = [], H = (e) => `⁨${e}⁩`;
function ro(e, t = {}) {
	let n = R({
		code: "en",
		texts: e
	});
	return no.push(async (r) => {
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
		}(typeof o == "object" ? io(o, i, r) : String(o), r, i);
	};
}
function io(e, t, { count: n = 0 }) {
	return e[new Intl.PluralRules(t).select(Number(n))] ?? e.other;
}
function ao(e, t) {
	for (let n of e) {
		let e = n.toLowerCase().split(/[-_]/)[0] ?? "";
		if (t.includes(e)) return e;
	}
	return "en";
}
async function oo(e, t) {
	let n = ao(e, t);
	try {
		await Promise.all(no.map((e) => e(n)));
	} catch {
		await Promise.all(no.map((e) => e("en")));
	}
	V.value = e.find((e) => e.toLowerCase().startsWith(n)) ?? n, document.documentElement.lang = V.value, document.documentElement.dir = to.includes(n) ? "rtl" : "ltr";
}
// \0vite/preload-helper.js
var so = (function() {
	let e = typeof document < "u" && document.createElement("link").relList;
	return e && e.supports && e.supports("modulepreload") ? "modulepreload" : "preload";
})(), co = function(e, t) {
	return new URL(e, t).href;
}, lo = {}, uo = {}, es = function(e) {
	return e.pathname.endsWith(".css");
}, ts = function(e, t, n) {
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
}, U = function(e, t, n) {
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
			t = co(t, n);
			let i = (r = t, import.meta.resolve ? new URL(import.meta.resolve(r)) : new URL(r, import.meta.url)), o = es(i);
			return ts(lo, i.href, () => {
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
				let t = o ? e.styles : e.all, n = o ? uo[i.href] : void 0;
				if (!n && t.has(i.href)) return;
				let r = document.createElement("link");
				if (r.rel = o ? "stylesheet" : so, o || (r.as = "script"), r.crossOrigin = "", r.href = i.href, a && r.setAttribute("nonce", a), n && delete uo[i.href], n?.isConnected ? n.replaceWith(r) : document.head.appendChild(r), o) return new Promise((e, t) => {
					let n = (a) => {
						r.removeEventListener("load", n), r.removeEventListener("error", n), a.type === "error" ? (uo[i.href] = r, t(Error(`Unable to preload CSS for ${i}`))) : e(a);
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
}, ns = {
	ar: () => U(() => import("./customer-ar.js"), [], import.meta.url),
	de: () => U(() => import("./customer-de.js"), [], import.meta.url),
	es: () => U(() => import("./customer-es.js"), [], import.meta.url),
	fr: () => U(() => import("./customer-fr.js"), [], import.meta.url),
	it: () => U(() => import("./customer-it.js"), [], import.meta.url),
	ja: () => U(() => import("./customer-ja.js"), [], import.meta.url),
	nl: () => U(() => import("./customer-nl.js"), [], import.meta.url),
	pl: () => U(() => import("./customer-pl.js"), [], import.meta.url),
	pt: () => U(() => import("./customer-pt.js"), [], import.meta.url),
	tr: () => U(() => import("./customer-tr.js"), [], import.meta.url),
	zh: () => U(() => import("./customer-zh.js"), [], import.meta.url)
};
[...Object.keys(ns)];
var W = ro(k, ns), rs = [
	"byte",
	"kilobyte",
	"megabyte",
	"gigabyte"
];
function is(e) {
	let t = e < 1e3 ? 0 : Math.min(3, Math.floor(Math.log2(e) / 10) || 1), n = e / 1024 ** t, r = {
		style: "unit",
		unit: rs[t] ?? "byte",
		unitDisplay: "short",
		maximumFractionDigits: +(n < 10)
	};
	return new Intl.NumberFormat(V.value, r).format(n);
}
// src/words/refused.ts
var as = {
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
}, os = ({ code: e = "", limit: t = 0 }) => W(as[e] ?? "refused.other", { size: is(t) }), ss = new Map();
function cs(e, t) {
	let n = `${V.value} ${e}`, r = ss.get(n);
	if (r) return r;
	let i = new Intl.DateTimeFormat(V.value, t);
	return ss.set(n, i), i;
}
function ls(e) {
	try {
		return new Intl.DisplayNames([V.value], { type: "language" }).of(e) ?? e;
	} catch {
		return e;
	}
}
var us = (e) => cs("time", {
	hour: "numeric",
	minute: "2-digit"
}).format(new Date(e)), ds = (e) => cs("clock", {
	hour: "2-digit",
	minute: "2-digit",
	second: "2-digit"
}).format(new Date(e)), ec = (e) => cs("full", {
	dateStyle: "full",
	timeStyle: "short"
}).format(new Date(e));
function tc(e, t) {
	let n = (e) => new Date(e).setHours(12, 0, 0, 0);
	return Math.round((n(t) - n(e)) / 864e5);
}
function nc(e, t = Date.now()) {
	let n = tc(e, t);
	if (n === 0 || n === 1) {
		let e = new Intl.RelativeTimeFormat(V.value, { numeric: "auto" }).format(-n, "day");
		return e.charAt(0).toLocaleUpperCase(V.value) + e.slice(1);
	}
	let r = new Date(e).getFullYear() === new Date(t).getFullYear(), i = {
		weekday: "long",
		day: "numeric",
		month: "long"
	};
	return cs(r ? "day" : "year", r ? i : {
		...i,
		year: "numeric"
	}).format(new Date(e));
}
function rc(e) {
	let t = Math.max(0, Math.floor(e)), n = (e) => String(e).padStart(2, "0"), [r, i, a] = [
		Math.floor(t / 3600),
		Math.floor(t / 60) % 60,
		t % 60
	];
	return r ? `${r}:${n(i)}:${n(a)}` : `${i}:${n(a)}`;
}
// src/words/staff/en.ts
var ic = {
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
}, ac = ["en", "de"], G = ro(ic, { de: () => U(() => import("./staff-de.js"), [], import.meta.url) }), oc = Symbol.for("pv"), sc = 0;
function K(t, n, r, i, a, o) {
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
		constructor: oc,
		__v: --sc,
		__i: -1,
		__u: 0
	};
	return (a || o) && (u.__source = a, u.__self = o), e.vnode && e.vnode(u), u;
}
// src/look/mark.ts
var cc = "M12 2.5v10M12 8.5c3.2 0 4.7-2 4.7-5M12 6.5c-2.7 0-4-1.5-4-3.5M12 12.5c0 4.5-6 3-7 8M12 12.5c0 4.5 6 3 7 8M12 12.5v8M3 20.5h18", q = (e) => ({ size: t, turn: n, class: r }) => K("svg", {
	class: `icon ${t ?? ""} ${n ? "turn" : ""} ${r ?? ""}`,
	viewBox: "0 0 16 16",
	"aria-hidden": "true",
	children: e()
}), lc = q(() => K("path", {
	d: cc,
	transform: "scale(0.667)",
	"stroke-width": "1.7"
})), uc = q(() => K(b, { children: [K("rect", {
	x: "2",
	y: "2.5",
	width: "12",
	height: "11",
	rx: "2"
}), K("path", { d: "M6 2.5v11M8.5 6h3M8.5 9h3" })] })), dc = q(() => K(b, { children: [K("path", { d: "M3 12.5a6.2 6.2 0 1 1 10 0" }), K("path", { d: "M8 9.5 10.3 6M8 9.5h0" })] })), el = q(() => K(b, { children: [K("path", { d: "M2.5 8a5.6 5.6 0 1 0 1.9-4.2L2.5 5.5" }), K("path", { d: "M2.5 2.5v3h3M8 5v3.2l2 1.3" })] })), tl = q(() => K("path", { d: "M4.5 6.3 8 9.8l3.5-3.5" })), nl = q(() => K(b, { children: [K("circle", {
	cx: "7",
	cy: "7",
	r: "4.5"
}), K("path", { d: "M10.4 10.4 14 14" })] })), rl = q(() => K(b, { children: [K("rect", {
	x: "2",
	y: "3",
	width: "12",
	height: "10",
	rx: "2"
}), K("path", { d: "M2 6.3h12" })] })), il = q(() => K(b, { children: [K("circle", {
	cx: "8",
	cy: "3.4",
	r: "1.4"
}), K("path", { d: "M8 4.8V14M5.5 7.2h5M2.8 9.3c0 2.8 2.3 4.7 5.2 4.7s5.2-1.9 5.2-4.7" })] })), al = q(() => K("path", { d: "M2.5 5.3h10.2M10 2.6l2.7 2.7L10 8M13.5 10.7H3.3M6 8l-2.7 2.7L6 13.4" })), ol = q(() => K("path", {
	d: "M3.5 8h0M8 8h0M12.5 8h0",
	"stroke-width": "2"
})), sl = q(() => K(b, { children: [K("path", { d: "M8 1.8l5 1.8v4c0 3.2-2.1 5.4-5 6.6-2.9-1.2-5-3.4-5-6.6v-4z" }), K("path", { d: "M5.8 8l1.6 1.6 3-3.4" })] })), cl = q(() => K("path", { d: "M3.3 8.6l3 3 6.4-7.2" })), ll = q(() => K("path", { d: "M6.3 4.2A6.5 6.5 0 0 1 8 4c3.9 0 6.2 4 6.2 4a11 11 0 0 1-1.7 2.1M4 5.3A10.5 10.5 0 0 0 1.8 8S4.1 12 8 12c1 0 1.9-.3 2.7-.6M2.5 2.5l11 11" })), ul = q(() => K(b, { children: [K("path", { d: "M1.8 8S4.1 4 8 4s6.2 4 6.2 4-2.3 4-6.2 4S1.8 8 1.8 8z" }), K("circle", {
	cx: "8",
	cy: "8",
	r: "1.7"
})] })), dl = q(() => K("path", { d: "M1.3 8.6l3 3L10.5 4.4M7.6 10.9l.7.7L14.7 4.4" })), eu = q(() => K(b, { children: [K("circle", {
	cx: "8",
	cy: "8",
	r: "5.8"
}), K("path", { d: "M8 4.8V8l2.2 1.4" })] })), tu = q(() => K("path", { d: "M2 6.5a9 9 0 0 1 3.2-2M8 3.8c2.3 0 4.4 1 6 2.7M4.6 9.3a5 5 0 0 1 2.6-1.4M8 12.3h0M2.5 2.5l11 11" })), nu = q(() => K("path", { d: "M6.3 4.5 9.8 8l-3.5 3.5" })), ru = q(() => K(b, { children: [K("rect", {
	x: "2.5",
	y: "2.5",
	width: "11",
	height: "11",
	rx: "2.5"
}), K("path", { d: "M9.3 5.3l-2.6 5.4" })] })), iu = q(() => K("path", { d: "M13 7.5 8 12.6a3 3 0 0 1-4.3-4.3l5.3-5.2a2 2 0 0 1 2.9 2.9L6.7 11a1 1 0 0 1-1.4-1.4L9.8 5" })), au = q(() => K("path", { d: "M6 4h8M6 8h8M6 12h8M2.6 4h0M2.6 8h0M2.6 12h0" })), ou = q(() => K("path", { d: "M3 8h9.5M8.5 4l4 4-4 4" })), su = q(() => K("path", {
	"stroke-dasharray": "2 2.2",
	d: "M8 1.8l5 1.8v4c0 3.2-2.1 5.4-5 6.6-2.9-1.2-5-3.4-5-6.6v-4z"
})), cu = q(() => K("path", { d: "M8 3v10M3 8h10" })), lu = q(() => K(b, { children: [K("circle", {
	cx: "8",
	cy: "8",
	r: "5.8"
}), K("path", { d: "M2.2 8h11.6M8 2.2c3.2 3.4 3.2 8.2 0 11.6M8 2.2c-3.2 3.4-3.2 8.2 0 11.6" })] })), uu = q(() => K("path", { d: "M8 2.5v7M5 6.8l3 3 3-3M3 13h10" })), du = q(() => K("path", { d: "M4 4l8 8M12 4l-8 8" })), ed = q(() => K("path", { d: "M8 13V3.5M4 7.5l4-4 4 4" })), td = q(() => K(b, { children: [K("rect", {
	x: "3",
	y: "5.5",
	width: "10",
	height: "7.5",
	rx: "2"
}), K("path", { d: "M8 5.5V2.8M6 9.2h0M10 9.2h0" })] })), nd = q(() => K("path", { d: "M4 2h5l3.5 3.5V14H4zM9 2v3.5h3.5" })), rd = q(() => K("path", { d: "M4 11V7.5a4 4 0 0 1 8 0V11l1 1.5H3zM7 14.5h2" }));
// src/look/index.tsx
function J({ main: e, bare: t, low: n, icon: r, only: i, children: a, class: o, ...s }) {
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
	return K("button", {
		type: "button",
		class: `button ${c}`,
		...l,
		...s,
		children: [r && K(r, {}), a]
	});
}
function id({ label: e, hint: t, trouble: n, lines: r, choices: i, none: a, id: o, class: s, ...c }) {
	let l = tn(), u = o ?? l, d = n ? `${u}-trouble` : void 0, f = {
		id: u,
		class: `field ${s ?? ""}`,
		"aria-describedby": d,
		"aria-invalid": n ? !0 : void 0
	};
	return K("div", {
		class: "labelled",
		children: [
			K("label", {
				class: "label",
				for: u,
				children: [
					e,
					" ",
					t && K("span", {
						class: "soft",
						children: t
					})
				]
			}),
			i ? K("select", {
				...f,
				...c,
				children: [a !== void 0 && K("option", {
					value: "",
					children: a
				}), i.map((e) => K("option", {
					value: e.value,
					children: e.label
				}, e.value))]
			}) : r ? K("textarea", {
				rows: r,
				dir: "auto",
				...f,
				...c
			}) : K("input", {
				dir: "auto",
				...f,
				...c
			}),
			n && K("p", {
				class: "trouble",
				id: d,
				children: n
			})
		]
	});
}
function ad({ name: e, ours: t, icon: n, class: r }) {
	let i = [...(e ?? "").trim()][0]?.toLocaleUpperCase();
	return K("span", {
		class: `face ${t ? "ours" : ""} ${r ?? ""}`,
		"aria-hidden": "true",
		children: n ? K(n, {}) : i
	});
}
// src/link/base.ts
var od = import.meta.url, sd = new URL("..", od);
function cd() {
	return Array.from(crypto.getRandomValues(new Uint8Array(16)), (e) => e.toString(16).padStart(2, "0")).join("");
}
var ld = (e) => 20 + Math.random() * Math.min(4e3, 100 * 2 ** e), ud = (e) => new Promise((t) => setTimeout(t, e)), Y = {
	skew: 0,
	note(e) {
		let t = Date.parse(e ?? "") + 500 - Date.now();
		Number.isNaN(t) || (Y.skew = Math.abs(t) > 2e3 ? t : 0);
	},
	now() {
		return Date.now() + Y.skew;
	},
	secondsUntil(e) {
		return Math.max(0, Math.ceil((Date.parse(e) - Y.now()) / 1e3));
	}
};
// \0@oxc-project+runtime@0.163.0/helpers/esm/typeof.js
function dd(e) {
	"@babel/helpers - typeof";
	return dd = typeof Symbol == "function" && typeof Symbol.iterator == "symbol" ? function(e) {
		return typeof e;
	} : function(e) {
		return e && typeof Symbol == "function" && e.constructor === Symbol && e !== Symbol.prototype ? "symbol" : typeof e;
	}, dd(e);
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/toPrimitive.js
function ef(e, t) {
	if (dd(e) != "object" || !e) return e;
	var n;
	if (typeof Symbol < "u" && (n = e[Symbol.toPrimitive]) !== void 0) {
		var r = n.call(e, t || "default");
		if (dd(r) != "object") return r;
		throw TypeError("@@toPrimitive must return a primitive value.");
	}
	return (t === "string" ? String : Number)(e);
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/defineProperty.js
function X(e, t, n) {
	return (t = function(e) {
		var t = ef(e, "string");
		return dd(t) == "symbol" ? t : t + "";
	}(t)) in e ? Object.defineProperty(e, t, {
		value: n,
		enumerable: !0,
		configurable: !0,
		writable: !0
	}) : e[t] = n, e;
}
// src/link/call.ts
var tf = (e) => e === 0 || e === 429 || e >= 500, nf = class extends Error {
	constructor(e, t, n) {
		let r = t?.detail || t?.title;
		super(r || (e ? `the server returned HTTP ${e}` : "the server cannot be reached")), X(this, "status", void 0), X(this, "code", void 0), X(this, "refusal", void 0), X(this, "retry", void 0), this.status = e, this.refusal = t ?? {}, this.code = t?.code ?? "", this.retry = Number(n) > 0 ? Number(n) * 1e3 : 0;
	}
	get again() {
		return tf(this.status);
	}
};
async function Z(e, t, n = {}) {
	let { token: r, body: i, headers: a = {}, limit: o = 1e4 } = n, s, c;
	try {
		s = await fetch(new URL(t, sd), {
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
		throw new nf(0);
	}
	Y.note(s.headers.get("Date"));
	let l = function(e) {
		try {
			return e ? JSON.parse(e) : null;
		} catch {
			return null;
		}
	}(c);
	if (s.ok) return l;
	throw new nf(s.status, l, s.headers.get("Retry-After"));
}
async function rf(e, t = () => {}) {
	for (let n = 0;; n += 1) try {
		return await e();
	} catch (e) {
		if (!(e instanceof nf) || !e.again) throw e;
		t(e), await ud(Math.max(e.retry, ld(n)));
	}
}
// src/link/thread.ts
var af = 3e3, of = (e) => `${e.seq} ${e.at} ${e.type}`, sf = 0;
function cf() {
	return sf = Math.max(sf + 1, Date.now() * 1e3);
}
var lf = class {
	constructor(e) {
		X(this, "seq", 0), X(this, "outbox", void 0), X(this, "live", !1), X(this, "options", void 0), X(this, "known", void 0), X(this, "flying", null), X(this, "marks", new Map()), X(this, "unproved", !1), X(this, "doubts", !1), X(this, "proof", void 0), X(this, "slow", void 0), this.options = e;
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
		return e.seq > this.seq ? !this.unproved : (e.seq === this.seq && (this.unproved = !1), this.marks.get(e.seq) === of(e));
	}
	accept(e) {
		if (e.seq <= this.seq) return;
		this.seq = e.seq, this.marks.set(e.seq, of(e)), this.seq > this.known && (this.known = this.seq, this.options.store.set(`${this.options.name}.seq`, this.known));
		let t = this.outbox.find((t) => t.seq === e.seq || e.id && t.frame.id === e.id);
		this.options.onEvent(e), t && this.settle(t);
	}
	post(e) {
		let t = {
			...e,
			id: e.id ?? cd()
		};
		(e.op === "send" || e.op === "notice") && (t.after = this.known);
		let n = {
			n: cf(),
			at: new Date().toISOString(),
			frame: t,
			state: "sending"
		};
		return this.outbox.push(n), this.keep(n), this.changed(), this.live || this.options.onSlow?.(), t.id;
	}
	up() {
		this.live = !0, clearTimeout(this.proof), this.proof = setTimeout(() => {
			this.unproved && (this.doubts = !0, this.options.onDoubt());
		}, af), this.pump();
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
		tf(n) || r === "unknown" ? setTimeout(() => this.pump(), Math.max(i, 500 + Math.random() * 500)) : (a.state = "refused", a.refusal = e, a.frame.text ? this.keep(a) : this.drop(a), this.changed());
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
function uf(e, t) {
	if (t.event && !e.belongs(t.event)) e.rewind();
	else if (t.event) e.accept(t.event);
	else if (t.ack) e.answered(t.ack);
	else if (t.refused) e.refused(t.refused);
	else return !1;
	return !0;
}
// src/link/wire.ts
var df = {
	visible: 1500,
	hidden: 25e3
}, ep = {
	first: 2e3,
	longest: 16e3
}, tp = {
	after: 15e3,
	longest: 3e3
}, np = class {
	constructor(e) {
		X(this, "heard", 0), X(this, "options", void 0), X(this, "socket", null), X(this, "greeted", !1), X(this, "ended", !1), X(this, "attempt", 0), X(this, "said", Date.now()), X(this, "asked", 0), X(this, "answer", ep.first), X(this, "beat", void 0), X(this, "limit", void 0), X(this, "again", null), X(this, "wake", () => {
			document.visibilityState === "visible" && this.check();
		}), this.options = e;
	}
	start() {
		window.addEventListener("online", this.wake), document.addEventListener("visibilitychange", this.wake), this.beat = setInterval(() => {
			this.open && !this.asked && Date.now() - this.heard > df[document.visibilityState] && this.check();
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
			this.asked = 0, this.socket !== t || this.heard >= e || (this.answer = Math.min(ep.longest, this.answer * 2), this.drop());
		}, this.answer);
	}
	renew() {
		this.socket && this.drop();
	}
	connect() {
		this.again && clearTimeout(this.again), this.again = null;
		let e = new URL(this.options.path(), sd);
		e.protocol = e.protocol.replace("http", "ws");
		let { token: t } = this.options, n = new WebSocket(e, ["holdfast.v1", `bearer.${typeof t == "string" ? t : t()}`]);
		this.socket = n, this.greeted = !1;
		let r = Math.min(8e3, 1e3 * 2 ** Math.max(0, this.attempt - 1));
		this.limit = setTimeout(() => void this.drop(), r), n.onopen = () => this.up(), n.onmessage = ({ data: e }) => this.hear(n, JSON.parse(e)), n.onclose = ({ code: e }) => void this.drop(e);
	}
	hear(e, t) {
		this.heard = Date.now(), this.asked && this.heard - this.asked < ep.first && (this.answer = ep.first), t.pong || (this.said = this.heard), t.resume ? this.move(e, Date.now() + t.resume.within_ms / 2) : this.options.onFrame(t);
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
		return this.attempt === 1 && !this.isBusy() && Date.now() - this.said > tp.after ? Math.random() * tp.longest : 0;
	}
	async drop(e) {
		let t = this.greeted;
		if (this.forget(), this.greeted = !1, t && this.options.onDown(), e === 4001 || e === 4002) return this.stop(), this.options.onEnd(e);
		this.attempt += 1, !await (this.options.onLost?.(this.attempt) ?? !0) || this.ended || this.socket || this.again || (this.again = setTimeout(() => this.connect(), ld(this.attempt) + this.leisure()));
	}
};
// src/link/store.ts
function rp() {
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
var ip = class {
	constructor(e, t) {
		X(this, "prefix", void 0), X(this, "area", void 0), this.prefix = t;
		let n;
		try {
			(n = window[e]).getItem("probe");
		} catch {
			n = rp();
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
}, ap = new ip("sessionStorage", "holdfast.desk."), op = new ip("localStorage", "holdfast."), Q = R(ap.get("me")), sp = ri(() => Q.value?.roles?.includes("supervisor") ?? Q.value !== null), cp = ri(() => Q.value?.roles?.includes("admin") ?? !1), lp = R(null);
async function up(e, t) {
	dp(await Z("POST", "v1/sign-in", { body: {
		agent: e,
		password: t,
		device: function() {
			let e = op.get("device") ?? `desk-${cd().slice(0, 8)}`;
			return op.set("device", e), e;
		}()
	} }));
}
function dp(e) {
	let { token: t, agent: n, nick: r, roles: i, expires_at: a } = e, o = JSON.parse(JSON.stringify({
		token: t,
		agent: n,
		nick: r,
		roles: i,
		expires_at: a
	}));
	ap.set("me", o), lp.value = null, Q.value = o;
}
function em(e) {
	ap.remove("me"), lp.value = e, Q.value = null;
}
async function tm() {
	let { value: e } = Q;
	em(null), e && await Z("POST", "v1/sign-out", {
		token: e.token,
		body: {}
	}).catch(() => null);
}
// src/staff/time.ts
var nm = 5e3, rm = R(Y.now()), im = R(!0), am = R(Y.now());
function om(e) {
	let t = Date.now(), n = () => {
		let n = e();
		im.value = Date.now() - (n || t) < nm, n && (am.value = n + Y.skew), im.value && (rm.value = Y.now());
	};
	n();
	let r = setInterval(n, 1e3);
	return () => clearInterval(r);
}
var sm = (e) => Math.max(0, Math.floor((rm.value - Date.parse(e)) / 1e3)), cm = [
	{
		page: "",
		icon: uc,
		word: "page.desk"
	},
	{
		page: "watch",
		icon: dc,
		word: "page.watch",
		isShown: () => sp.value
	},
	{
		page: "history",
		icon: el,
		word: "page.history"
	},
	{
		page: "responses",
		icon: ru,
		word: "page.responses",
		isShown: () => sp.value || cp.value
	}
], lm = (e) => new URL(e || ".", sd).href, um = "holdfast-desk", dm = "holdfast-beside", eh = (e, t) => ({
	href: `${lm(t)}${t === "" ? "#" : ""}`,
	target: e === t ? void 0 : e === "" ? dm : t === "" ? um : void 0
});
function th({ page: e, line: t, status: n, onKeys: r, class: i, children: a }) {
	return N(() => om(() => t.heard), [t]), N(() => {
		e === "" && (window.name = um);
	}, [e]), K("div", {
		class: `staff ${i ?? ""}`,
		children: [
			K("nav", {
				class: "rail",
				"aria-label": G("page.all"),
				children: [
					K(lc, { class: "mark" }),
					cm.filter(({ isShown: e }) => e?.() ?? !0).map(({ page: t, icon: n, word: r }) => K("a", {
						...eh(e, t),
						"aria-current": t === e ? "page" : void 0,
						children: [K(n, { size: "large" }), K("span", { children: G(r) })]
					}, t)),
					K(rh, {})
				]
			}),
			a,
			K("footer", {
				class: `status ${im.value ? "" : "lost"}`,
				children: [
					n,
					K("span", { class: "grow" }),
					r && K("button", {
						type: "button",
						class: "keys",
						onClick: r,
						children: [
							G("status.keys"),
							" ",
							K("kbd", { children: "?" })
						]
					}),
					K(nh, { state: t.state.value })
				]
			})
		]
	});
}
function nh({ state: e }) {
	let t = ds(am.value);
	return K(b, { children: [K("span", {
		id: "line",
		"data-state": e,
		class: "row as-of",
		children: [K("span", { class: `dot ${im.value ? "on" : ""}` }), G(im.value ? "status.current" : "status.lost", { time: t })]
	}), K("span", {
		class: "unseen",
		role: "status",
		children: im.value ? "" : G("status.away")
	})] });
}
function rh() {
	let e = Q.value?.nick ?? Q.value?.agent ?? "";
	return K("div", {
		class: "self",
		children: [K("button", {
			type: "button",
			popovertarget: "self",
			"aria-label": G("self.menu", { name: e }),
			title: e,
			children: K(ad, {
				name: e,
				ours: !0
			})
		}), K("div", {
			id: "self",
			popover: "auto",
			class: "menu",
			children: [K("p", { children: K("b", {
				dir: "auto",
				children: e
			}) }), K(J, {
				low: !0,
				onClick: () => void tm(),
				children: G("self.signOut")
			})]
		})]
	});
}
// src/talk/files/files.ts
var ih = 4, ah = class {
	constructor(e, t) {
		X(this, "sending", R([])), X(this, "limits", R(null)), X(this, "path", void 0), X(this, "token", void 0), X(this, "links", new Map()), X(this, "now", null), X(this, "isBusy", !1), this.path = `v1/sessions/${e}/files`, this.token = t;
	}
	async ask() {
		this.limits.value || (this.limits.value = await Z("GET", this.path, { token: this.token() }).catch(() => null));
	}
	add(e, t = "all") {
		let n = this.limits.value?.largest ?? 1e400, r = [...e].map((e) => ({
			id: cd(),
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
			id: cd(),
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
			id: cd(),
			sent: 0
		})), this.run();
	}
	link(e, t = !1) {
		let n = this.links.get(e);
		if (n && !t) return n;
		let r = Z("GET", `${this.path}/${e}`, { token: this.token() }).then((t) => (setTimeout(() => this.links.delete(e), 24e4), {
			...t,
			url: new URL(t.url.slice(1), sd).href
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
				let n = await this.post(t), r = n?.code === "no_file_store" || e >= ih && !!n?.status;
				n && tf(n.status ?? 0) && !r ? (this.change(t.id, (e) => ({
					...e,
					sent: 0
				})), await ud(Math.max(n.retry_ms ?? 0, ld(e))), e += 1) : (e = 0, n ? this.change(t.id, (e) => ({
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
			a.open("POST", new URL(`${s}&id=${e}`, new URL(this.path, sd))), a.setRequestHeader("Authorization", `Bearer ${this.token()}`), a.setRequestHeader("Content-Type", "application/octet-stream"), a.upload.onprogress = ({ loaded: t }) => this.change(e, (e) => ({
				...e,
				sent: t
			})), a.onloadend = () => {
				this.now = null;
				let { status: e, responseText: t } = a;
				i(e >= 200 && e < 300 ? null : {
					...oh(t),
					status: e
				});
			}, this.now = {
				id: e,
				request: a
			}, a.send(t);
		});
	}
};
function oh(e) {
	try {
		return JSON.parse(e);
	} catch {
		return {};
	}
}
// src/talk/files/said.ts
function sh(e) {
	return e.type === "message" ? e.text : e.type === "notice" && e.kind === "file" ? e.name ?? "" : null;
}
// src/talk/talk.ts
var ch = 30, lh = 8e3, uh = 9e5, dh = class {
	constructor(e) {
		X(this, "session", void 0), X(this, "thread", void 0), X(this, "events", R([])), X(this, "parties", R(new Map())), X(this, "outbox", R([])), X(this, "writing", R(new Map())), X(this, "answers", R(new Map())), X(this, "originals", R(new Map())), X(this, "read", R(0)), X(this, "files", void 0), X(this, "options", void 0), X(this, "mine", new Set()), X(this, "list", []), X(this, "people", new Map()), X(this, "given", new Map()), X(this, "readUpTo", 0), X(this, "drawn", -30), X(this, "later", void 0), X(this, "typingOff", new Map()), X(this, "originalsOff", new Map()), X(this, "marked", 0);
		let { session: t, store: n, carry: r, renew: i, check: a } = e;
		this.options = e, this.session = t, this.files = e.token ? new ah(t, e.token) : null, this.thread = new lf({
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
		return e.original && this.original(e.original), e.typing ? (this.typing(e.typing), !0) : e.original !== void 0 || uf(this.thread, e);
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
		}), lh))), (r.size || this.writing.value.size) && (this.writing.value = r);
	}
	original(e) {
		let { seq: t, until: n } = e, r = Math.min(Date.parse(n) - Date.now(), uh);
		r > 0 && (clearTimeout(this.originalsOff.get(t)), this.originals.value = new Map(this.originals.value).set(t, e), this.originalsOff.set(t, setTimeout(() => {
			let e = new Map(this.originals.value);
			e.delete(t), this.originals.value = e;
		}, r)));
	}
	markRead() {
		let e = this.list.findLast((e) => sh(e) !== null && e.by !== void 0 && !this.mine.has(e.by));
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
		e.type === "joined" && this.joined(e.party), e.type === "notice" && this.noticed(e), sh(e) !== null && e.by !== void 0 && this.typing({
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
		e >= ch ? this.show() : this.later = setTimeout(() => this.show(), ch - e);
	}
	show() {
		clearTimeout(this.later), this.later = void 0, this.drawn = performance.now(), tr(() => {
			this.parties.value = this.people, this.read.value = this.readUpTo, this.answers.value = this.given, (this.events.value.length !== this.list.length || this.list.length === 0) && (this.events.value = [...this.list]), this.outbox.value = this.thread.outbox.map((e) => ({ ...e }));
		});
	}
}, eg = {
	before: 18e5,
	again: 6e4
}, tg = 2 ** 31 - 1, ng = class {
	constructor(e, t) {
		X(this, "state", R("connecting")), X(this, "talks", R(new Map())), X(this, "options", void 0), X(this, "wire", void 0), X(this, "renewal", void 0), X(this, "fed", new Set()), X(this, "strays", new Set()), this.options = t, this.wire = new np({
			path: () => `v1/agents/me/ws?watches=${this.talks.value.size - this.fed.size}`,
			token: () => Q.value?.token ?? e.token,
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
		let a = new dh({
			session: e,
			store: this.options.store,
			isMe: (e) => e.agent === Q.value?.agent,
			token: () => Q.peek()?.token ?? "",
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
		e.token && Q.value && (dp({
			...Q.value,
			...e.token
		}), this.keepSignedIn());
		let t = e.session ?? e.ack?.session ?? e.refused?.session;
		(t ? this.talks.value.get(t) : void 0)?.hear(e) || (t && e.event && this.strays.add(t), this.options.onFrame(e));
	}
	async isStillSignedIn(e) {
		if (this.state.value = "reconnecting", e % 3 != 0) return !0;
		try {
			await Z("GET", "v1/agents/me", { token: Q.value?.token ?? "" });
		} catch (e) {
			return !(e instanceof nf) || e.status !== 401 || (this.end(e.code), !1);
		}
		return !0;
	}
	end(e) {
		this.stop(), em(e);
	}
	keepSignedIn() {
		clearTimeout(this.renewal);
		let e = Date.parse(Q.value?.expires_at ?? "");
		if (Number.isNaN(e)) return;
		let t = e - Date.now(), n = Math.min(tg, Math.max(0, t - Math.min(eg.before, t / 2)));
		this.renewal = setTimeout(() => void this.renew(), n);
	}
	async renew() {
		let { value: e } = Q;
		if (e) {
			try {
				dp({
					...e,
					...await Z("POST", "v1/agents/me/token", {
						token: e.token,
						body: {}
					})
				});
			} catch (e) {
				if (!(e instanceof nf) || !e.again) return;
				await ud(eg.again);
			}
			this.keepSignedIn();
		}
	}
}, rg = {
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
function ig(e) {
	let t = rg[e.code ?? ""];
	return t ? G(t) : os(e);
}
// src/staff/SignIn.tsx
function ag() {
	let e = B(lp.value ? ig({ code: lp.value }) : ""), t = B(!1), n = async (n) => {
		let r = new FormData(n), i = (e) => String(r.get(e) ?? "");
		t.value = !0;
		try {
			await up(i("agent").trim(), i("password"));
		} catch (n) {
			let r = !(n instanceof nf) || n.status === 0;
			e.value = r ? G("signIn.silent") : ig(n.refusal), t.value = !1;
		}
	};
	return K("main", {
		class: "sign-in",
		children: K("form", {
			id: "sign-in",
			onSubmit: (e) => {
				e.preventDefault(), n(e.currentTarget);
			},
			children: [
				K(lc, { class: "mark" }),
				K("h1", { children: G("signIn.title") }),
				K(id, {
					label: G("signIn.name"),
					id: "agent",
					name: "agent",
					autocomplete: "username",
					autocapitalize: "none",
					spellcheck: !1,
					required: !0,
					autofocus: !0
				}),
				K(id, {
					label: G("signIn.password"),
					id: "password",
					name: "password",
					type: "password",
					autocomplete: "current-password",
					required: !0
				}),
				K("p", {
					class: "trouble",
					role: "alert",
					children: e.value
				}),
				K(J, {
					type: "submit",
					main: !0,
					disabled: t.value,
					children: G("signIn.go")
				})
			]
		})
	});
}
// src/staff/parts/Menu.tsx
var og = 4, sg = 8;
function cg({ label: e, icon: t, worded: n, form: r, id: i, class: a, children: o }) {
	let s = tn(), c = i ?? `menu-${s}`, l = P(null), u = (e) => {
		let t = l.current?.getBoundingClientRect();
		if (!t) return;
		let { offsetWidth: n, offsetHeight: r } = e, i = getComputedStyle(e).direction === "rtl" ? t.right - n : t.left, a = t.bottom + og;
		e.style.left = `${Math.max(sg, Math.min(i, innerWidth - n - sg))}px`, e.style.top = `${a + r > innerHeight - sg ? Math.max(sg, t.top - og - r) : a}px`;
	};
	return K(b, { children: [K("span", {
		ref: l,
		class: "opener",
		children: K(J, {
			low: !0,
			bare: !!n,
			popovertarget: c,
			...n ? {} : { only: e },
			title: e,
			class: a,
			children: [K(t, { ...n ? {} : { size: "small" } }), n && K("span", {
				class: "word",
				children: e
			})]
		})
	}), K("div", {
		id: c,
		popover: "auto",
		role: "group",
		"aria-label": e,
		class: "menu",
		onToggle: (e) => {
			let t = e.currentTarget;
			t.matches(":popover-open") && (u(t), lg(t));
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
function lg(e) {
	e.contains(document.activeElement) || e.querySelector("[autofocus], input, button")?.focus();
}
var ug = (e) => {
	let t = document.getElementById(e);
	t?.togglePopover() && lg(t);
}, dg = R(null);
async function e_(e) {
	try {
		dg.value = await Z("GET", "v1/choices", { token: e });
	} catch (e) {
		e instanceof nf && e.status === 404 && (dg.value = null);
	}
	return dg.value !== null;
}
var t_ = (e) => a_(e, dg.value?.queues.find((t) => t.queue === e)?.title), n_ = (e) => a_(e, dg.value?.services.find((t) => t.service === e)?.title), r_ = (e) => dg.value?.agents.find((t) => t.agent === e)?.nick || e, i_ = (e) => a_(e);
function a_(e, t = e) {
	if (t !== e) return t;
	let n = e.replaceAll("_", " ").trim();
	return n.charAt(0).toLocaleUpperCase() + n.slice(1);
}
// src/staff/parts/Choose.tsx
var o_ = 50, s_ = (e) => e.normalize("NFKD").replace(/\p{M}/gu, "").toLocaleLowerCase().trim();
function c_(e, t) {
	let n = s_(t).split(/\s+/), r = e.filter(({ label: e, hint: t = "", value: r }) => {
		let i = s_(`${e} ${t} ${r}`);
		return n.every((e) => i.includes(e));
	}), [i = ""] = n, a = s_(t), o = ({ label: e }) => s_(e) === a ? 0 : 1, s = ({ label: e }) => +!s_(e).startsWith(i);
	return r.sort((e, t) => o(e) - o(t) || (e.group === t.group ? s(e) - s(t) : 0));
}
var l_ = (e, t) => e.find(({ value: e }) => e === t) ?? e.find(({ value: e, label: n }) => [e, n].some((e) => s_(e) === s_(t)));
function u_({ name: e, label: t, choices: n, text: r, onText: i, hint: a, trouble: o }) {
	let s = tn(), c = P(null), l = P(null), u = B(!1), d = B(0), f = B(!1), p = !f.value && l_(n, r) !== void 0, m = c_(n, p ? "" : r).slice(0, o_), h = (e) => {
		u.value = e && n.length > 0, d.value = Math.max(0, p ? m.findIndex(({ label: e }) => e === r) : 0);
	}, g = (e) => e === r ? m[d.value] : c_(n, e)[0], _ = (e) => {
		e && i(e.label), f.value = !1, u.value = !1;
	};
	return ut(() => {
		c.current && c.current.value !== r && (c.current.value = r);
	}, [r]), ut(() => {
		let { current: e } = l, { current: t } = c;
		if (!e || !t || (e.togglePopover(u.value), !u.value)) return;
		let n = t.getBoundingClientRect(), r = n.bottom + e.offsetHeight + 8 < innerHeight;
		Object.assign(e.style, {
			left: `${n.left}px`,
			width: `${n.width}px`,
			top: `${r ? n.bottom + 4 : Math.max(8, n.top - e.offsetHeight - 4)}px`
		}), e.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" });
	}), K("div", {
		class: "labelled choose",
		children: [
			K("label", {
				class: "label",
				for: s,
				children: t
			}),
			K("input", {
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
			K("div", {
				id: `${s}-list`,
				ref: l,
				popover: "manual",
				role: "listbox",
				"aria-label": t,
				class: "menu choices",
				children: [m.map((e, t) => K("div", {
					id: `${s}-${t}`,
					role: "option",
					tabIndex: -1,
					"aria-selected": t === d.value,
					"data-value": e.value,
					onPointerDown: (e) => e.preventDefault(),
					onClick: () => _(e),
					children: [K("span", {
						class: "cut",
						dir: "auto",
						children: e.label
					}), K("span", {
						class: "soft small-text cut",
						children: e.hint ?? e.group
					})]
				}, e.value + e.group)), m.length === 0 && K("div", {
					tabIndex: -1,
					class: "soft",
					role: "option",
					"aria-selected": "false",
					"aria-disabled": "true",
					children: G("choose.none")
				})]
			}),
			o && K("p", {
				class: "trouble",
				id: `${s}-trouble`,
				role: "alert",
				children: o
			})
		]
	});
}
// src/staff/parts/Dialog.tsx
function d_({ label: e, class: t, onClose: n, children: r }) {
	let i = P(null);
	return N(() => (i.current?.showModal(), () => i.current?.close()), []), K("dialog", {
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
function e1(e) {
	return e.key === "Enter" && !e.shiftKey && !e.isComposing && e.keyCode !== 229;
}
// src/talk/composer/typing.ts
var t1 = 1e3, n1 = 5e3, r1 = class {
	constructor(e) {
		X(this, "tell", void 0), X(this, "last", -1e3), X(this, "isOn", !1), X(this, "off", void 0), X(this, "later", void 0), this.tell = e;
	}
	typed(e) {
		if (!e) return this.stop();
		clearTimeout(this.off), clearTimeout(this.later), this.off = setTimeout(() => this.stop(), n1), this.later = setTimeout(() => this.say(e), Math.max(0, this.last + t1 - performance.now()));
	}
	stop() {
		clearTimeout(this.off), clearTimeout(this.later), this.isOn && (this.isOn = !1, this.last = -1e3, this.tell(!1, ""));
	}
	say(e) {
		this.isOn = !0, this.last = performance.now(), this.tell(!0, e);
	}
}, i1 = typeof CSS < "u" && CSS.supports?.("field-sizing", "content");
function a1(e) {
	let { draft: t, onSend: n, onTyping: r, onKey: i, before: a, after: o, focus: s } = e, c = P(null), l = P(r);
	l.current = r;
	let u = dt(() => new r1((e, t) => l.current?.(e, t)), []), d = t.value;
	ut(() => {
		let { current: e } = c;
		e && (e.value !== d && (e.value = d), i1 || (e.style.height = "auto", e.style.height = `${e.scrollHeight}px`));
	}, [d]), N(() => (s && !document.activeElement?.closest("[popover]") && c.current?.focus(), () => u.stop()), []);
	let f = () => {
		let e = c.current?.value.trimEnd() ?? "";
		e.trim() && (t.value = "", u.stop(), n(e), c.current?.focus());
	};
	return K("form", {
		id: e.formId,
		class: `composer ${e.class ?? ""}`,
		onSubmit: (e) => {
			e.preventDefault(), f();
		},
		children: [
			a,
			K("textarea", {
				ref: c,
				id: e.id,
				name: e.name ?? "text",
				rows: 1,
				dir: "auto",
				"aria-label": e.label ?? W("write.label"),
				placeholder: e.hint ?? W("write.hint"),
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
					!i?.(e) && e1(e) && (e.preventDefault(), f());
				}
			}),
			o ?? K(J, {
				type: "submit",
				main: !0,
				only: W("write.send"),
				icon: ed,
				class: "send"
			})
		]
	});
}
// src/talk/composer/draft.ts
var o1 = new Map(), s1 = new ip("sessionStorage", "holdfast.tab.");
function c1(e, t) {
	let n = e.prefix + t, r = o1.get(n);
	if (r) return r;
	let i = R(s1.get(n) ?? e.get(t) ?? "");
	return z(() => {
		s1.set(n, i.value), i.value ? e.set(t, i.value) : e.remove(t);
	}), o1.set(n, i), i;
}
// src/talk/content/answers.ts
function l1({ type: e, items: t }) {
	return (e === "cards" ? t.flatMap(({ actions: e = [] }) => e.filter(({ url: e }) => !e)) : t).map(({ id: e = "", title: t = "" }) => ({
		id: e,
		title: t
	}));
}
function u1(e, { picked: t = [], values: n = {} }) {
	let r = l1(e).filter(({ id: e }) => t.includes(e)), i = e.items.filter(({ id: e }) => e && n[e]);
	return [...r.length ? [r.map(({ title: e }) => e).join(", ")] : [], ...i.map(({ id: e = "", title: t = "" }) => `${t}: ${n[e]}`)].join("\n");
}
var d1 = (e) => e.map((e, t) => `${t + 1} ${e}`).join("\n");
function e0(e, { items: t }) {
	let n = new Set(t.map(({ title: e }) => e?.trim().toLowerCase()).filter(Boolean)), r = e.split("\n"), i = (e) => {
		let t = e.trim().toLowerCase();
		return !t || n.has(t) || n.has(t.replace(/^(\d+|[-*•])[.):]?\s*/, ""));
	}, a = r.findLastIndex((e) => !i(e));
	return a < 0 ? e : r.slice(0, a + 1).join("\n");
}
function t0(e, t) {
	let n = [];
	for (let r of e) {
		let e = t(r), i = n.at(-1);
		i?.[0] === e ? i[1].push(r) : n.push([e, [r]]);
	}
	return n;
}
// src/talk/content/Choices.tsx
function n0({ content: e, given: t, pick: n }) {
	let { type: r, items: i, multiple: a, button: o } = e, s = t0(i, ({ section: e = "" }) => e), c = (e) => s.map(([t, n]) => K("div", {
		class: `picks ${r}`,
		...t ? {
			role: "group",
			"aria-label": t
		} : {},
		children: [t && K("b", {
			class: "section",
			children: t
		}), n.map(e)]
	}, t));
	return n ? a ? K("form", {
		class: "rich",
		onSubmit: (e) => {
			e.preventDefault();
			let t = new FormData(e.currentTarget).getAll("picked").map(String);
			t.length && a0(() => n({ picked: t }))(e);
		},
		children: [c((e) => K("label", {
			class: "reply",
			children: [K("input", {
				type: "checkbox",
				name: "picked",
				value: e.id
			}), K(r0, { item: e })]
		}, e.id)), K(J, {
			type: "submit",
			main: !0,
			children: o || W("write.send")
		})]
	}) : K("div", {
		class: "rich",
		children: c((e) => K("button", {
			type: "button",
			class: "reply",
			onClick: a0(() => n({ picked: [e.id ?? ""] })),
			children: [K(r0, { item: e }), K(nu, { turn: !0 })]
		}, e.id))
	}) : K(b, { children: c((e) => K(i0, {
		item: e,
		isPicked: !!t?.picked?.includes(e.id ?? "")
	}, e.id)) });
}
var r0 = ({ item: { title: e, text: t } }) => K("span", {
	class: "grow",
	dir: "auto",
	children: [K("b", { children: e }), t && K("span", {
		class: "soft",
		children: t
	})]
});
function i0({ item: e, isPicked: t }) {
	return K("span", {
		class: `reply ${t ? "picked" : ""}`,
		dir: "auto",
		title: e.text,
		children: [t && K(cl, { size: "small" }), e.title]
	});
}
var a0 = (e) => ({ currentTarget: t }) => {
	let n = t instanceof Element ? t.closest(".roll") : null;
	e(), n?.focus({ preventScroll: !0 });
};
// src/talk/content/Links.tsx
function o0({ content: e, pictures: t }) {
	return K("div", {
		class: "rich",
		children: e.items.map(({ title: n, text: r, image: i, url: a, file: o }, s) => K("div", {
			class: "slide",
			children: [
				t && K(u0, { url: i ?? (e.type === "media" ? a : void 0) }),
				a ? K(l0, {
					url: a,
					title: n || c0(a)
				}) : K(s0, {
					title: n,
					file: o
				}),
				r && K("span", {
					class: "soft",
					dir: "auto",
					children: r
				})
			]
		}, s))
	});
}
var s0 = ({ title: e, file: t }) => K("span", {
	class: "row",
	"data-file": t,
	children: [K(nd, {}), K("b", {
		dir: "auto",
		children: e
	})]
}), c0 = (e) => URL.canParse(e) ? new URL(e).host : e;
function l0({ url: e, title: t }) {
	return /^https:\/\//i.test(e) ? K("a", {
		class: "reply",
		href: e,
		target: "_blank",
		rel: "noopener noreferrer nofollow",
		title: e,
		children: [
			K(lu, { size: "small" }),
			K("span", {
				class: "grow",
				dir: "auto",
				children: t
			}),
			K(nu, { turn: !0 })
		]
	}) : K("span", {
		dir: "auto",
		children: t
	});
}
function u0({ url: e }) {
	return !e || !/^https:\/\//i.test(e) ? null : K("img", {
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
var d0 = {
	email: "email",
	phone: "tel",
	date: "date"
}, ev = {
	email: "email",
	phone: "tel"
}, tv = ({ at: e = "", minutes: t }) => t ? `${us(e)} – ${us(Date.parse(e) + t * 6e4)}` : us(e), nv = {
	quick_replies: n0,
	list: n0,
	time: function({ content: e, given: t, pick: n }) {
		return K("div", {
			class: "rich",
			children: t0(e.items, ({ at: e = "" }) => nc(e)).map(([e, r]) => K("div", {
				class: "picks times",
				role: "group",
				"aria-label": e,
				children: [K("b", {
					class: "section",
					children: e
				}), r.map((e) => n ? K("button", {
					type: "button",
					class: "reply",
					title: ec(e.at ?? ""),
					onClick: a0(() => n({ picked: [e.id ?? ""] })),
					children: tv(e)
				}, e.id) : K(i0, {
					item: { title: tv(e) },
					isPicked: !!t?.picked?.includes(e.id ?? "")
				}, e.id))]
			}, e))
		});
	},
	cards: 
	// src/talk/content/Cards.tsx
	function({ content: e, given: t, pick: n, pictures: r }) {
		return K("ul", {
			class: "deck",
			children: e.items.map(({ title: e, text: i, image: a, actions: o = [] }, s) => K("li", {
				class: "slide",
				children: [
					r && K(u0, { url: a }),
					K("b", {
						dir: "auto",
						children: e
					}),
					i && K("span", {
						class: "soft",
						dir: "auto",
						children: i
					}),
					o.map(({ id: e = "", title: r, url: i }) => i ? K(l0, {
						url: i,
						title: r
					}, r) : n ? K("button", {
						type: "button",
						class: "reply",
						onClick: a0(() => n({ picked: [e] })),
						children: r
					}, e) : K(i0, {
						item: { title: r },
						isPicked: !!t?.picked?.includes(e)
					}, e))
				]
			}, s))
		});
	},
	form: function({ content: e, given: t, pick: n }) {
		let { items: r, button: i } = e;
		return n ? K("form", {
			class: "rich slide",
			onSubmit: (e) => {
				e.preventDefault();
				let t = [...new FormData(e.currentTarget)].map(([e, t]) => [e, String(t).trim()]), r = Object.fromEntries(t.filter(([, e]) => e));
				Object.keys(r).length && a0(() => n({ values: r }))(e);
			},
			children: [r.map(({ id: e = "", title: t, text: n, input: r = "text", required: i = !1, choices: a }) => K(id, {
				name: e,
				label: t,
				hint: n ?? (i ? void 0 : W("form.optional")),
				required: i,
				type: d0[r] ?? "text",
				inputMode: r === "number" ? "decimal" : void 0,
				autocomplete: ev[r] ?? "on",
				choices: r === "choice" ? a?.map((e) => ({
					value: e,
					label: e
				})) : void 0,
				none: W("form.choose")
			}, e)), K(J, {
				type: "submit",
				main: !0,
				children: i || W("write.send")
			})]
		}) : K("dl", {
			class: "filled",
			children: r.map(({ id: e = "", title: n }) => K("div", { children: [K("dt", {
				dir: "auto",
				children: n
			}), K("dd", {
				dir: "auto",
				children: t?.values?.[e] ?? "…"
			})] }, e))
		});
	},
	link: o0,
	media: o0
};
function rv({ content: e, given: t, pick: n, pictures: r = !1 }) {
	let i = nv[e.type];
	return i ? K(i, {
		content: e,
		given: t,
		pick: n,
		pictures: r
	}) : null;
}
function iv({ event: e, talk: t, customer: n }) {
	let { content: r, seq: i } = e;
	if (!r) return null;
	let a = t.outbox.value.find(({ frame: e, state: t }) => e.answer?.to === i && t !== "refused"), o = t.answers.value.get(i) ?? a?.frame.answer;
	if (!n) return K(rv, {
		content: r,
		given: o
	});
	let s = n === "over" || !!o || r.type === "quick_replies" && t.hasSpokenSince(i);
	return s && ![
		"cards",
		"link",
		"media"
	].includes(r.type) ? null : K(rv, {
		content: r,
		given: o,
		pick: s ? void 0 : (e) => n(u1(r, e), {
			to: i,
			...e
		}),
		pictures: !0
	});
}
// src/talk/files/Attach.tsx
function av({ talk: e, audience: t = "all", low: n = !1 }) {
	let { files: r } = e, i = P(null), a = !!r?.limits.value?.allowed, o = P(t);
	return o.current = t, N(() => void r?.ask(), [r]), N(() => {
		let e = i.current?.closest("section");
		if (r && e && a) return sv(e, (e) => r.add(e, o.current));
	}, [r, a]), !r || !a ? null : K(b, { children: [K("input", {
		ref: i,
		type: "file",
		hidden: !0,
		multiple: !0,
		accept: r.limits.value?.types.join(","),
		onChange: ({ currentTarget: e }) => {
			r.add(e.files ?? [], t), e.value = "";
		}
	}), K(J, {
		bare: !0,
		low: n,
		class: "attach",
		only: W("file.send"),
		icon: iu,
		onClick: () => i.current?.click()
	})] });
}
var ov = (e) => [...e?.files ?? []];
function sv(e, t) {
	let n = new AbortController(), r = (t, r) => e.addEventListener(t, r, { signal: n.signal }), i = (t) => e.classList.toggle("drops", t);
	return r("paste", (e) => {
		let n = ov(e.clipboardData);
		n.length && !e.clipboardData?.types.includes("text/plain") && (e.preventDefault(), t(n));
	}), r("dragover", (e) => {
		e.dataTransfer?.types.includes("Files") && (e.preventDefault(), i(!0));
	}), r("dragleave", (t) => {
		e.contains(t.relatedTarget) || i(!1);
	}), r("drop", (e) => {
		i(!1);
		let n = ov(e.dataTransfer);
		n.length && (e.preventDefault(), t(n));
	}), () => {
		i(!1), n.abort();
	};
}
// src/talk/files/Sendings.tsx
var cv = [
	410,
	413,
	415,
	422
];
function lv({ talk: e }) {
	let { files: t } = e;
	return t?.sending.value.length ? K("div", {
		class: "pending files",
		role: "group",
		"aria-label": W("file.pending"),
		children: t.sending.value.map((t) => K(uv, {
			one: t,
			talk: e
		}, t.id))
	}) : null;
}
function uv({ one: { id: e, file: t, sent: n, audience: r, refusal: i }, talk: a }) {
	let o = H(t.name), s = () => a.files?.drop(e);
	return K("div", {
		class: `message mine last ${i ? "refused" : "sending"} ${r === "all" ? "" : "hushed"}`,
		children: [K("div", {
			class: "what file",
			children: [
				K(nd, { size: "large" }),
				K("span", {
					class: "cut grow",
					dir: "auto",
					children: t.name
				}),
				!i && K(J, {
					bare: !0,
					low: !0,
					class: "drop",
					only: W("file.cancel", { file: o }),
					icon: du,
					onClick: s
				}),
				!i && K("progress", {
					max: t.size || 1,
					value: n,
					"aria-label": W("file.progress", { file: o })
				})
			]
		}), i ? K("div", {
			class: "why",
			role: "alert",
			children: [
				K("p", { children: os(i) }),
				!cv.includes(i.status ?? 0) && K(J, {
					onClick: () => a.files?.again(e),
					children: W("file.again")
				}),
				K(J, {
					bare: !0,
					onClick: s,
					children: W("talk.throwAway")
				})
			]
		}) : K("span", {
			class: "at",
			children: t.size > 0 && W("file.sent", {
				sent: is(n),
				all: is(t.size)
			})
		})]
	});
}
// src/talk/Pending.tsx
function dv({ talk: e, onTakeBack: t, explain: n = os, nameOfWrite: r = () => "", acts: i, id: a }) {
	let o = e.outbox.value.filter(({ frame: e, state: t }) => e.op === "send" || t === "refused" && e.kind !== "read");
	return K("div", {
		class: "pending",
		id: a,
		role: "group",
		"aria-label": W("talk.pending"),
		children: o.map((a) => {
			let o = a.frame.text ?? r(a), s = a.state === "refused";
			return K("div", {
				class: `message mine last ${a.state}`,
				"data-id": a.frame.id,
				children: [
					K("div", {
						class: "what",
						...s ? { tabIndex: 0 } : {},
						children: K("p", {
							class: "text",
							dir: "auto",
							children: a.frame.content ? e0(o, a.frame.content) : o
						})
					}),
					s ? K(ey, {
						entry: a,
						why: n(a.refusal ?? {}),
						talk: e,
						onTakeBack: t
					}) : K("span", {
						class: "at state",
						children: [K(eu, { size: "small" }), W("talk.sending")]
					}),
					i?.(a)
				]
			}, a.frame.id);
		})
	});
}
function ey({ entry: e, why: t, talk: n, onTakeBack: r }) {
	return K("div", {
		class: "why",
		role: "alert",
		children: [
			K("p", { children: t }),
			e.frame.text !== void 0 && K(J, {
				class: "take-back",
				onClick: () => r(n.takeBack(e), e),
				children: W("talk.takeBack")
			}),
			K(J, {
				bare: !0,
				class: "throw-away",
				onClick: () => n.takeBack(e),
				children: W("talk.throwAway")
			})
		]
	});
}
// src/talk/timeline/tell.ts
var ty = {
	empty: "talk.endedEmpty",
	longest_wait: "talk.endedWait",
	idle: "talk.endedIdle"
};
function $(e) {
	return H(e?.nick || W("talk.someone"));
}
var ny = (e, t) => {
	let n = (e, n) => {
		let r = t.party(n);
		return t.isMine(n) || !r || r.role === "flow" ? null : W(e, { name: $(r) });
	};
	switch (e.type) {
		case "joined": return n("talk.joined", e.party.party);
		case "left": return e.reason === "closed" ? null : n("talk.left", e.party);
		case "away": return n("talk.away", e.party);
		case "back": return n("talk.back", e.party);
		case "closed": return W(ty[e.why] ?? "talk.ended");
		case "notice": return e.kind === "nick" ? W("talk.renamed", { name: H(e.nick ?? "") }) : e.kind === "file" ? W("talk.file", {
			name: $(t.party(e.by)),
			file: H(e.name ?? "")
		}) : null;
		default: return null;
	}
}, ry = [
	"image/png",
	"image/jpeg",
	"image/gif",
	"image/webp"
];
function iy({ event: e, talk: t, isGone: n, whisper: r, isStaff: i }) {
	let { name: a = "", bytes: o = 0, mime: s = "", seq: c, by: l, at: u } = e, d = t.isMine(l), f = B(!1), p = d ? W("talk.you") : $(t.party(l)), m = () => t.files?.link(c).then(({ url: e }) => location.assign(`${e}?download=1`), () => f.value = !0), h = ry.includes(s) && !!t.files && !f.value;
	return K("div", {
		class: `message shared last ${r ? "whisper" : d ? "mine" : "theirs"}`,
		"data-seq": c,
		"data-id": e.id,
		children: [
			r && K(ll, {}),
			!r && !d && K(ad, {
				name: t.party(l)?.nick ?? "",
				ours: !0
			}),
			K("div", {
				class: `what ${h && !n ? "picture" : "file"}`,
				children: [
					r ? K("b", { children: r }) : K("span", {
						class: "unseen",
						children: [p, ": "]
					}),
					n ? K("p", {
						class: "soft",
						children: W("file.gone", { file: H(a) })
					}) : h ? K(ay, {
						seq: c,
						name: a,
						talk: t,
						onTrouble: () => f.value = !0
					}) : K("button", {
						type: "button",
						class: "open",
						onClick: m,
						disabled: !t.files,
						children: [
							K(nd, { size: "large" }),
							K("span", {
								class: "cut",
								dir: "auto",
								children: a
							}),
							K("span", {
								class: "soft",
								children: is(o)
							}),
							t.files && K(uu, {}),
							t.files && K("span", {
								class: "unseen",
								children: W("file.save")
							})
						]
					}),
					f.value && !n && K("p", {
						class: "trouble",
						children: W("file.trouble")
					})
				]
			}),
			K("span", {
				class: "at",
				children: [!n && t.files && (d || i) && K(oy, {
					seq: c,
					name: a,
					talk: t
				}), K("time", {
					dateTime: u,
					title: ec(u),
					children: us(u)
				})]
			})
		]
	});
}
function ay({ seq: e, name: t, talk: n, onTrouble: r }) {
	let i = B(""), a = B(0), o = (t) => n.files?.link(e, t).then((e) => i.value = e.url, r);
	return N(() => void o(!1), [e]), K("a", {
		href: i.value || void 0,
		target: "_blank",
		rel: "noopener noreferrer",
		"aria-label": W("file.open", { file: H(t) }),
		children: K("img", {
			src: i.value || void 0,
			alt: t,
			onError: () => {
				i.value && (a.value += 1, a.value > 1 ? r() : o(!0));
			}
		})
	});
}
function oy({ seq: e, name: t, talk: n }) {
	let r = B(!1), i = () => {
		r.value && n.files?.remove(e).catch(() => r.value = !1), r.value = !0;
	};
	return r.value ? K(J, {
		low: !0,
		class: "remove",
		onClick: i,
		onBlur: () => r.value = !1,
		children: W("file.sure")
	}) : K(J, {
		bare: !0,
		low: !0,
		class: "remove",
		only: W("file.remove", { file: H(t) }),
		icon: du,
		onClick: i
	});
}
// src/talk/timeline/Day.tsx
var sy = R(Date.now());
setInterval(() => {
	new Date().getDate() !== new Date(sy.value).getDate() && (sy.value = Date.now());
}, 3e4);
function cy({ at: e }) {
	return K("p", {
		class: "day",
		children: nc(e, sy.value)
	});
}
// src/talk/timeline/Message.tsx
function ly({ event: e, talk: t, original: n, shown: r = e.text }) {
	let i = n && t.originals.value.get(e.seq);
	return K(b, { children: [K("p", {
		class: "text",
		dir: "auto",
		children: i ? i.text : r
	}), i && K("p", {
		class: "original",
		children: n(i.until)
	})] });
}
var uy = ({ at: e }) => K("time", {
	dateTime: e,
	title: ec(e),
	children: us(e)
});
function dy({ row: e, talk: t, customer: n, whisper: r, original: i }) {
	let { event: a, mine: o, last: s } = e;
	if (r !== null) return K(t2, {
		event: a,
		to: r,
		talk: t,
		original: i
	});
	let c = t.parties.value.get(a.by ?? 0), l = a.type === "message" ? a.content : void 0, u = a.type === "message" && K(iv, {
		event: a,
		talk: t,
		customer: n
	}), d = !c || c.role === "bot" || c.role === "flow";
	return K("div", {
		class: `message ${o ? "mine" : `theirs ${!c || c.role === "flow" ? "system" : c.role}`} ${s ? "last" : ""}`,
		"data-seq": a.seq,
		"data-id": a.id,
		children: [
			!o && (s ? K(ad, {
				name: c?.nick ?? "",
				ours: !d,
				...d ? { icon: td } : {}
			}) : K("span", { class: "face none" })),
			K("div", {
				class: "what",
				children: [
					K("span", {
						class: "unseen",
						children: [o ? W("talk.you") : $(c), ": "]
					}),
					K(ly, {
						event: a,
						talk: t,
						original: i,
						shown: l ? e0(a.text, l) : a.text
					}),
					!n && u
				]
			}),
			n && u,
			K("span", {
				class: "at",
				children: [o && K(e2, {
					seq: a.seq,
					talk: t
				}), K(uy, { at: a.at })]
			})
		]
	});
}
function e2({ seq: e, talk: t }) {
	let n = t.read.value >= e;
	return K(b, { children: [K(n ? dl : cl, { size: "small" }), K("span", {
		class: "mark",
		children: W(n ? "talk.read" : "talk.sent")
	})] });
}
function t2({ event: e, to: t, ...n }) {
	return K("div", {
		class: `message whisper ${e.type}`,
		"data-seq": e.seq,
		"data-id": e.id,
		children: [
			K(ll, {}),
			K("div", {
				class: "what",
				children: [K("b", { children: t }), K(ly, {
					event: e,
					...n
				})]
			}),
			K("span", {
				class: "at",
				children: K(uy, { at: e.at })
			})
		]
	});
}
function n2({ event: e, talk: t }) {
	let n = e.url ?? "";
	return K("p", {
		class: "event",
		"data-seq": e.seq,
		children: [
			W("talk.shared", { name: t.isMine(e.by) ? W("talk.you") : $(t.parties.value.get(e.by ?? 0)) }),
			" ",
			/^https?:\/\//i.test(n) ? K("a", {
				href: n,
				target: "_blank",
				rel: "noopener noreferrer nofollow",
				dir: "auto",
				children: n
			}) : K("span", {
				dir: "auto",
				children: n
			})
		]
	});
}
// src/talk/timeline/rows.ts
var r2 = (e) => `e${e.seq}`;
function i2(e, { talk: t, tell: n, unread: r }) {
	let i = [], a = new Set(e.flatMap((e) => e.type === "file_gone" ? [e.of] : [])), o;
	for (let s of e) {
		let e = a2(s, t, n, a);
		e && (o && tc(o.at, s.at) === 0 || i.push({
			kind: "day",
			key: `d${s.seq}`,
			at: s.at
		}), r !== void 0 && s.seq >= r && (o?.seq ?? 0) < r && i.push({
			kind: "new",
			key: "new"
		}), o2(i.at(-1), e), i.push(e), o = s);
	}
	return i;
}
function a2(e, t, n, r) {
	if (e.type === "message" || e.type === "note") return {
		kind: "message",
		key: r2(e),
		event: e,
		mine: t.isMine(e.by),
		last: !0
	};
	if (e.type === "notice" && e.kind === "url") return {
		kind: "link",
		key: r2(e),
		event: e
	};
	if (e.type === "notice" && e.here) return {
		kind: "file",
		key: r2(e),
		event: e,
		isGone: r.has(e.seq)
	};
	let i = n(e);
	return i === null ? null : {
		kind: "line",
		key: r2(e),
		event: e,
		text: i
	};
}
function o2(e, t) {
	if (e?.kind !== "message" || t.kind !== "message") return;
	let n = e.event.by === t.event.by && e.event.audience === t.event.audience, r = Date.parse(t.event.at) - Date.parse(e.event.at) < 6e4;
	n && r && (e.last = !1);
}
// src/talk/timeline/Timeline.tsx
var s2 = 120, c2 = 80;
function l2({ talk: e, tell: t = ny, whisper: n, original: r, customer: i, unread: a, id: o, children: s }) {
	let c = P(null), l = P(!0), u = P(0), d = P(0), f = B(s2), p = dt(() => ri(() => (e.parties.value, i2(e.events.value, {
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
		e && h && (d.current = e.scrollHeight - e.scrollTop, f.value += s2);
	};
	return ut(() => {
		c.current && d.current && (c.current.scrollTop = c.current.scrollHeight - d.current), d.current = 0;
	}, [f.value]), ut(g), N(() => {
		let { current: e } = c;
		if (!e) return;
		let t = new ResizeObserver(g);
		t.observe(e);
		for (let n of e.children) t.observe(n);
		return () => t.disconnect();
	}, []), K("section", {
		class: "roll",
		ref: c,
		onScroll: () => {
			let { current: e } = c;
			if (!e) return;
			let t = e.scrollTop < u.current;
			u.current = e.scrollTop;
			let n = e.scrollHeight - e.scrollTop - e.clientHeight < c2;
			l.current = n || l.current && !t, e.scrollTop < c2 ? _() : l.current && f.value > s2 && (f.value = s2);
		},
		tabIndex: 0,
		role: "group",
		"aria-label": W("talk.messages"),
		children: K("div", {
			class: "flow",
			children: [
				h && K("button", {
					type: "button",
					class: "button bare earlier",
					onClick: _,
					children: W("talk.earlier")
				}),
				K("div", {
					class: "log",
					id: o,
					role: "log",
					"aria-label": W("talk.messages"),
					"aria-relevant": "additions",
					children: m.map((t) => K(u2, {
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
function u2({ row: e, talk: t, whisper: n, original: r, customer: i }) {
	switch (e.kind) {
		case "day": return K(cy, { at: e.at });
		case "new": return K("p", {
			class: "fresh",
			children: W("talk.new")
		});
		case "line": return K("p", {
			class: `event ${e.event.type}`,
			"data-seq": e.event.seq,
			children: e.text
		});
		case "link": return K(n2, {
			event: e.event,
			talk: t
		});
		case "file": return K(iy, {
			event: e.event,
			isGone: e.isGone,
			talk: t,
			isStaff: !!n,
			whisper: n?.(e, t) ?? null
		});
		case "message": return K(dy, {
			row: e,
			talk: t,
			customer: i,
			whisper: n?.(e, t) ?? null,
			original: r
		});
	}
}
// src/talk/Writing.tsx
function d2({ talk: e }) {
	return K("div", {
		class: "writing",
		children: [...e.writing.value].map(([t, n]) => {
			let r = e.parties.value.get(t);
			return K("div", {
				class: "message theirs last",
				children: [K(ad, {
					name: r?.nick ?? "",
					ours: r?.role !== "customer"
				}), K("div", {
					class: "what",
					children: [K("span", {
						class: "unseen",
						children: W("talk.typing", { name: $(r) })
					}), n ? K("span", {
						class: "preview",
						dir: "auto",
						children: n
					}) : K("span", {
						class: "dots",
						"aria-hidden": "true",
						children: [
							K("i", {}),
							K("i", {}),
							K("i", {})
						]
					})]
				})]
			}, t);
		})
	});
}
// src/talk/staff.ts
var e4 = (e, t) => {
	switch (e.type) {
		case "queued": return G("event.queued", { queue: e.queue });
		case "offered": return G("event.offered", { agent: e.agent });
		case "assigned": return G("event.assigned", { agent: e.agent });
		case "concluded": return G("event.concluded", { agent: e.agent });
		case "transferred": return G("event.transferred", { to: e.to?.agent ?? e.to?.queue ?? "" });
		case "disposition": return G("event.disposition", { code: e.code });
		case "data": return G("event.data", { data: t4(e.set) });
		case "idle_alert": return G("event.idle");
		case "stopped": return G("event.stopped");
		default: return ny(e, t);
	}
}, t4 = (e = {}) => Object.entries(e).map(([e, t]) => `${e} = ${H(String(t))}`).join(", "), n4 = (e) => G("talk.original", { time: us(e) });
function r4(e, t) {
	let n = $(t.party(e.by));
	return e.type === "note" ? G("event.note") : typeof e.audience == "object" ? G("event.toOne", {
		name: n,
		only: $(t.party(e.audience.only))
	}) : e.audience === "staff" ? G("event.toColleagues", { name: n }) : e.audience === "supervisors" ? G("event.toSupervisors", { name: n }) : null;
}
// src/staff/record.ts
async function i4(e, t = "") {
	let { events: n } = await Z("GET", `v1/records/${e}/transcript${t && `?through=${t}`}`, {
		token: Q.peek()?.token ?? "",
		limit: 6e4
	}), r = new dh({
		session: e,
		store: new ip("sessionStorage", "holdfast.past."),
		isMe: (e) => e.agent === Q.peek()?.agent,
		token: () => Q.peek()?.token ?? "",
		carry: () => {},
		renew: () => {}
	});
	for (let e of n) r.hear({ event: e });
	return r;
}
// src/staff/tell.ts
function a4(e) {
	switch (e.type) {
		case "queued": return {
			...e,
			queue: t_(e.queue)
		};
		case "offered":
		case "assigned":
		case "concluded": return {
			...e,
			agent: r_(e.agent)
		};
		case "transferred": {
			let { agent: t, queue: n } = e.to;
			return {
				...e,
				to: t ? { agent: r_(t) } : { queue: t_(n ?? "") }
			};
		}
		case "disposition": return {
			...e,
			code: i_(e.code)
		};
		default: return e;
	}
}
var o4 = ["offered", "assigned"], s4 = (e, t) => o4.includes(e.type) ? null : e4(a4(e), t);
// src/staff/address.ts
function c4() {
	let e = [...new URLSearchParams(location.search)].filter(([, e]) => e !== "");
	return Object.fromEntries(e);
}
var l4 = R(c4());
addEventListener("popstate", () => l4.value = c4());
function u4(e, { step: t = !1 } = {}) {
	let n = Object.entries({
		...l4.peek(),
		...e
	}).filter(([, e]) => e !== ""), r = new URLSearchParams(n).toString(), i = `${location.pathname}${r && `?${r}`}`;
	t ? history.pushState(null, "", i) : history.replaceState(null, "", i), l4.value = Object.fromEntries(n);
}
export { ld as $, z as $t, ig as A, ed as At, rm as B, ls as Bt, e_ as C, sl as Ct, cg as D, ou as Dt, n_ as E, nl as Et, lm as F, ds as Ft, tm as G, V as Gt, cp as H, W as Ht, eh as I, nc as It, nf as J, B as Jt, em as K, oo as Kt, am as L, tc as Lt, sh as M, cc as Mt, nh as N, K as Nt, ug as O, ru as Ot, th as P, ac as Pt, Y as Q, ri as Qt, im as R, rc as Rt, dg as S, cu as St, i_ as T, su as Tt, sp as U, U as Ut, sm as V, us as Vt, Q as W, H as Wt, rf as X, rr as Xt, Z as Y, eo as Yt, X as Z, tr as Zt, e1 as _, dc as _t, n4 as a, b as an, id as at, l_ as b, ol as bt, l2 as c, td as ct, av as d, eu as dt, R as en, sd as et, rv as f, du as ft, a1 as g, nd as gt, c1 as h, ul as ht, i4 as i, N as in, ad as it, ng as j, rl as jt, ag as k, al as kt, dv as l, cl as lt, d1 as m, uu as mt, l4 as n, en as nn, ud as nt, r4 as o, O as on, il as ot, e0 as p, tl as pt, ip as q, ro as qt, s4 as r, P as rn, J as rt, d2 as s, rd as st, u4 as t, dt as tn, cd as tt, lv as u, iu as ut, d_ as v, ll as vt, t_ as w, nu as wt, r_ as x, tu as xt, u_ as y, au as yt, om as z, ec as zt };
