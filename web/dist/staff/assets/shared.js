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
		for (var t, n, s, c, l, u, d, p = 1; r.length;) if (e.__k && e.__k(), r.length > p && r.sort(o), t = r.shift(), p = r.length, t && 8 & t.__g && (l = t.__P) && (c = (n = t.__v).__e, u = [], d = [], (s = v({ constructor: f }, n)).__v = n.__v + 1, e.vnode && e.vnode(s), ce(l, s, n, t.__n, l.namespaceURI, 32 & n.__u ? [c] : null, u, c || ee(n), 32 & n.__u, d), s.__v = n.__v, s.__.__k[s.__i] = s, E(u, s, d), n.__ = n.__e = null, s.__e != c)) for (; (s = s.__) && s.__c && !s.props.__P;) s.__e = null, s.__k.some(function(e) {
			return e && (s.__e = e.__e);
		});
	} finally {
		(a = r.length) && (i || queueMicrotask)(T);
	}
}
function te(e, t, n, r, i, a, o, s, c, l, u) {
	var d, f, h, _, v, y, b, x = r.__k || m;
	for (g(t) || (t = [t]), c = ne(n, t, x, c, y = t.length), d = 0; d < y; d++) (h = n.__k[d]) != null && (f = ~h.__i && x[h.__i] || p, h.__i = d, b = ce(e, h, f, i, a, o, s, c, l, u), _ = h.__e, (f.ref != h.ref || 8 & f.__u) && (f.ref && D(f.ref, null, h, f), h.ref && u.push(h.ref, h.__c || _, h)), v ||= _, !(4 & h.__u) || h.__v && c && c == f.__e && typeof h.type == "function" ? typeof h.type == "function" && b !== void 0 ? c = b : _ && (c = _.nextSibling) : c = re(h, c, e, !f.__v), f.__ && (f.__ = f.__e = null), h.__u &= -21);
	return n.__e = v, c;
}
function ne(e, t, n, r, i) {
	var a, o, s, c, l, u, d, p, m, h = n.length, _ = h, v = 0, y = 0, b = e.__k = Array(i);
	for (a = 0; a < i; a++) (o = t[a]) != null && typeof o != "boolean" && typeof o != "function" ? (typeof o != "object" || o.constructor === String ? o = b[a] = x(null, o) : g(o) ? o = b[a] = x(S, { children: o }) : o.constructor === f && o.__b ? o = b[a] = x(o.type, o.props, o.key, o.ref, o.__v) : b[a] = o, c = a + v, o.__ = e, o.__b = e.__b + 1, s = null, ~(l = o.__i = ie(o, n, c, _)) && (_--, (s = n[l]) && (s.__u |= 2)), s && s.__v ? (o.__u |= 16, l == c - 1 ? v-- : l == c + 1 ? v++ : l != c && (l > c ? v-- : v++, y = 1)) : (~l || (i > h ? v-- : i < h && v++), typeof o.type != "function" && (o.__u |= 4))) : b[a] = null;
	if (y) {
		for (u = [], d = [], a = 0; a < i; a++) if ((o = b[a]) && 16 & o.__u) {
			for (v = 0, p = u.length; v < p;) u[m = v + p >> 1] < o.__i ? v = m + 1 : p = m;
			u[v] = o.__i, d[a] = v + 1;
		}
		for (v = u.length; a--;) d[a] && (d[a] == v ? v-- : b[a].__u |= 4);
	}
	if (_) for (a = 0; a < h; a++) !(s = n[a]) || 2 & s.__u || (s.__e == r && (r = ee(s)), fe(s, s));
	return r;
}
function re(e, t, n, r) {
	var i, a, o, s, c;
	if (typeof e.type == "function") {
		if (e.props.__P) return t;
		if (i = e.__k) for (a = 0; a < i.length; a++) (o = i[a]) && (o.__ = e, t = re(o, t, n, !1));
		return t;
	}
	for (t && !t.parentNode && (t = ee(e)) && !t.parentNode && (t = null), s = e.__e, c = t; c && c.nodeType == 8;) c = c.nextSibling;
	for (s != c && (!r && n.moveBefore && s.parentNode ? n.moveBefore(s, t) : n.insertBefore(s, t || null)), t = s; (t &&= t.nextSibling) && t.nodeType == 8 && !t.data.startsWith("$s"););
	return t;
}
function ie(e, t, n, r) {
	var i, a = e.key, o = e.type, s = t[n], c = s && !(2 & s.__u);
	if (s === null && a == null || c && a == s.key && o == s.type) return n;
	if (r > +!!c) {
		for (i = n - 1; i >= 0; i--) if ((s = t[i]) && !(2 & s.__u) && a == s.key && o == s.type) return i;
		for (i = n + 1; i < t.length; i++) if ((s = t[i]) && !(2 & s.__u) && a == s.key && o == s.type) return i;
	}
	return -1;
}
function ae(e, t, n) {
	n ??= "", t[0] == "-" ? e.setProperty(t, n) : e[t] = n;
}
function oe(e, t, n, r, i) {
	var a, o;
	if (t == "style") {
		if (typeof n == "string") e.style.cssText = n;
		else {
			if (typeof r == "string" && (e.style.cssText = r = ""), r) for (t in r) n && t in n || ae(e.style, t);
			if (n) for (t in n) r && n[t] === r[t] || ae(e.style, t, n[t]);
		}
	} else if (t[0] == "o" && t[1] == "n") typeof n != "function" && (n = null), (e.__e ||= {})[t] = n, n && typeof r == "function" || (o = u[t] || (u[t] = se(t)), (e.__a ||= {})[t] = l, a = t != (t = t.replace(c, "$1")), (t = t.slice(2))[0] < "a" && (t = t.toLowerCase()), n ? e.addEventListener(t, o, a) : e.removeEventListener(t, o, a));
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
function se(t) {
	return function(n) {
		var r = this.__e;
		if (r) {
			if (r = r[t], n[s] == null) n[s] = l++;
			else if (n[s] < this.__a[t]) return;
			return r(e.event ? e.event(n) : n);
		}
	};
}
function ce(t, n, r, i, a, o, s, c, l, u) {
	var d, p, h, g, _, b, x, w, T, ne, re, ie, ae, oe, se, ce, E, D, O = n.type;
	if (n.constructor !== f) return null;
	128 & r.__u && (l = 32 & r.__u, d = r.__c.__z) && (n.__u |= l, p = o = [], d.nodeType == 8 ? c = le(d, o) : o.push(d), c = o[0] || c), (d = e.__b) && d(n);
	e: if (typeof O == "function") {
		h = s.length;
		try {
			if (w = n.props, T = (d = O.prototype) && d.render, ne = (d = O.contextType) && i[d.__c], re = d ? ne ? ne.props.value : d.__ : i, (g = r.__c) ? (n.__c = g, 2 & g.__g && (g.__g |= 1)) : (T ? n.__c = g = new O(w, re) : (n.__c = g = new C(w, re), g.constructor = O, g.render = pe), ne && ne.sub(g), g.state || (g.state = {}), g.__n = i, g.__g |= 8, g.__h = [], g.__k = []), T && (g.__s || (g.__s = g.state), O.getDerivedStateFromProps && (g.__s == g.state && (g.__s = v({}, g.__s)), v(g.__s, O.getDerivedStateFromProps(w, g.__s)))), _ = g.props, b = g.state, g.__v = n, r.__c) {
				if (w !== _ && T && !O.getDerivedStateFromProps && g.componentWillReceiveProps && g.componentWillReceiveProps(w, re), n.__v == r.__v && !(8 & g.__g) || !(4 & g.__g) && g.shouldComponentUpdate && !1 === g.shouldComponentUpdate(w, g.__s, re)) {
					n.__v != r.__v && (g.props = w, g.state = g.__s, g.__g &= -9), n.__e = r.__e, n.__k = r.__k, n.__k.some(function(e) {
						e && (e.__ = n);
					}), m.push.apply(g.__h, g.__k), g.__k = [], g.__h.length && s.push(g), c = ee(r);
					break e;
				}
				g.componentWillUpdate && g.componentWillUpdate(w, g.__s, re), T && g.componentDidUpdate && g.__h.push(function() {
					g.componentDidUpdate(_, b, x);
				});
			} else T && !O.getDerivedStateFromProps && g.componentWillMount && g.componentWillMount(), T && g.componentDidMount && g.__h.push(g.componentDidMount);
			g.context = re, g.props = w, g.__P = t, g.__g &= -5, ie = e.__r, ae = T ? 1 : 25;
			do
				g.__g &= -9, ie && ie(n), d = g.render(g.props, g.state = g.__s, g.context);
			while (8 & g.__g && --ae);
			T && (m.push.apply(g.__h, g.__k), g.__k = []), g.state = g.__s, g.getChildContext && (i = v({}, i, g.getChildContext())), T && r.__c && g.getSnapshotBeforeUpdate && (x = g.getSnapshotBeforeUpdate(_, b)), oe = d && d.type === S && d.key == null ? d.props.children : d, w.__P && (d = c, a = (t = w.__P).namespaceURI, l = o = null, r.props && r.props.__P != t && (r.__k.some(function(e) {
				e && fe(e, e);
			}), r.__k = null), c = r.__k && ee(r, 0)), c = te(t, oe, n, r, i, a, o, s, c, l, u), w.__P && (n.__e = null, c = d), n.__u &= -161, p && p.some(y), g.__h.length && s.push(g), 1 & g.__g && (g.__g &= -4);
		} catch (t) {
			if (s.length = h, n.__v = null, l || o) {
				if (t && t.then) {
					if (n.__u |= 128 | l, o) {
						for (~(E = o.indexOf(c || void 0)) || (E = o.length); (D = o[E - 1]) && D.nodeType == 8;) E--;
						for (; E < o.length; E++) if (D = o[E]) {
							if (o[E] = null, se) {
								if (D == ce) break;
							} else {
								if (D.nodeType != 8) break;
								D.data.startsWith("$s") && (ce = le(se = D));
							}
						}
					}
					if (!se) {
						for (; c && c.nodeType == 8 && c.nextSibling;) c = c.nextSibling;
						se = c;
					}
					(d = le(se = n.__c.__z || (n.__c.__z = se))) ? (n.__e = se, c = d) : n.__e = c, c &&= c.nextSibling;
				} else o && o.some(y);
			} else n.__e = r.__e;
			n.__k ||= r.__k || [], n.__k.some(function(e) {
				e && (e.__ = n);
			}), t && t.then || ue(n), (d = r.__c) && d.__v != n && ((n.__c = d).__v = n), e.__e(t, n, r);
		}
	} else c = n.__e = de(r.__e, n, r, i, a, o, s, l, u, t);
	return (d = e.diffed) && d(n), c;
}
function le(e, t) {
	if (e && e.nodeType == 8 && e.data.startsWith("$s")) for (var n = 1; e = e.nextSibling;) {
		if (e.nodeType == 8) {
			if (e.data.startsWith("$s")) n++;
			else if (e.data.startsWith("/$s") && !--n) return e;
		}
		t && t.push(e);
	}
}
function ue(e) {
	e && (e.__c && (e.__c.__g |= 4), e.__k && e.__k.some(ue));
}
function E(t, n, r) {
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
function de(t, n, r, i, a, o, s, c, l, u) {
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
		for (d in C) v = C[d], d == "dangerouslySetInnerHTML" ? m = v : d == "children" || d in w || d == "value" && "defaultValue" in w || d == "checked" && "defaultChecked" in w || oe(t, d, null, v, a);
		for (d in w) v = w[d], d == "children" ? g = v : d == "dangerouslySetInnerHTML" ? f = v : d == "value" ? b = v : d == "checked" ? x = v : c && typeof v != "function" || C[d] === v || oe(t, d, v, C[d], a);
		f ? (c || m && (f.__html == m.__html || f.__html == t.innerHTML) || (t.innerHTML = f.__html), n.__k = []) : (m && (t.textContent = ""), (T == "foreignObject" || a == "http://www.w3.org/1998/Math/MathML" && h.test(T)) && (a = "http://www.w3.org/1999/xhtml"), te(u, g, n, r, i, a, o, s, o ? o[0] : r.__k && ee(r, 0), c, l), o && o.some(y)), c && T != "textarea" || (d = "value", T == "progress" && b == null ? t.removeAttribute(d) : b == null || b === t[d] && (T != "progress" || b) || oe(t, d, b, C[d], a), d = "checked", x != null && x != t[d] && oe(t, d, x, C[d], a));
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
function fe(t, n, r) {
	var i, a, o, s;
	if (e.unmount && e.unmount(t), !(i = t.ref) || i.current && i.current != t.__e || D(i, null, n, t), i = t.__c) {
		if (i.componentWillUnmount) try {
			i.componentWillUnmount();
		} catch (t) {
			e.__e(t, n);
		}
		i.__P = i.__n = null;
	}
	if (i = t.__k) for (s = 0; s < i.length; s++) i[s] && fe(i[s], n, typeof t.type != "function" || r && !t.props.__P);
	r || ((i = t.__c) && (i = i.__z) && (a = le(i, o = [])) && (i == t.__e && o.some(y), y(a), y(i)), y(t.__e)), t.__e = t.__c = t.__ = null;
}
function pe(e, t, n) {
	return this.constructor(e, n);
}
function O(t, n) {
	var r, i, a, o;
	e.__ && e.__(t, n), n.nodeType == 9 && (n = n.documentElement), i = (r = t && 32 & t.__u) ? null : n.__k, n.__k = x(S, { children: [t] }), a = [], o = [], ce(n, n.__k, i || p, p, n.namespaceURI, i ? null : n.firstChild ? _.call(n.childNodes) : null, a, i ? i.__e : n.firstChild, r, o), E(a, n.__k, o), n.__k.props.children = null;
}
function me(e) {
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
var he = {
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
	"wait.estimate": "Estimated wait: about {count} min",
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
	"notify.button": "Notify me",
	"notify.ask": "Get a notification when we reply while you are away.",
	"notify.done": "Notifications are on.",
	"notify.failed": "Notifications could not be turned on. Check your browser settings.",
	"emails.button": "Unsubscribe",
	"emails.ask": "Stop emails about new messages in this chat?",
	"emails.done": "You will get no more emails about this chat.",
	"emails.failed": "This link is no longer valid.",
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
}, ge, k, _e, et = Object.is, tt = 0, nt = [], rt = [], A = e, it = A.__r, at = A.diffed, ot = A.__c, st = A.unmount;
function ct(e) {
	var t = ge++;
	A.__h && A.__h(k, t, tt || e), tt = 0;
	var n = k.__H || (k.__H = {
		__: [],
		__h: []
	});
	return n.__[t] || (n.__[t] = {});
}
function j(e, t) {
	var n = ct(3);
	!A.__s && nn(n.__H, t) && (n.__P = !0, n.__ = e, n.u = t, k.__H.__h.push(n));
}
function lt(e, t) {
	var n = ct(4);
	!A.__s && nn(n.__H, t) && (n.__P = !1, n.__ = e, n.u = t, k.__h.push(n));
}
function M(e) {
	return tt = 5, N(function() {
		return { current: e };
	}, []);
}
function N(e, t) {
	var n = ct(7);
	return nn(n.__H, t) && (n.__ = e(), n.__H = t), n.__;
}
function ut(e, t) {
	return tt = 8, N(function() {
		return e;
	}, t);
}
function dt(e) {
	var t = k.context[e.__c], n = ct(9);
	return n.c = e, t ? (n.__ ?? (n.__ = !0, t.sub(k)), t.props.value) : e.__;
}
function ft() {
	for (var e = ct(11), t = k.__v; !e.__;) {
		var n = t.__c || t, r = n.__m || !t.__ && (n.__m = ["P0", 0]);
		r && (e.__ = r[0] + "-" + r[1]++), t = t.__;
	}
	return e.__;
}
function pt(e) {
	for (var t, n = [], r = function() {
		try {
			en(t);
		} catch (r) {
			e ? A.__e(r, { __: (t = t.__P) && t.__v }) : (t.__c = function() {
				throw r;
			}, n.push(t));
		}
	}; t = rt.shift();) r();
	rt = n;
}
function mt() {
	var e;
	do
		for (pt(1); e = nt.shift();) {
			var t = e.__H;
			if (e.__P && t) try {
				t.__h.some(en), t.__h.some(tn), t.__h = [];
			} catch (n) {
				t.__h = [], A.__e(n, e.__v);
			}
		}
	while (rt.length);
}
A.__k = pt, A.__r = function(e) {
	it && it(e);
	var t = e.__c, n = t.__H;
	n && (k == t ? t.__h = [] : (n.__h.some(en), n.__h.some(tn)), n.__h = [], n.__.some(function(e) {
		e.__N && (e.__ = e.__N), e.u = e.__N = void 0;
	})), k = t, ge = 0;
}, A.diffed = function(e) {
	at && at(e);
	var t = e.__c;
	t && t.__H && (t.__H.__h.length && _t(nt.push(t)), t.__H.__.some(function(e) {
		e.u && (e.__H = e.u);
	})), k = null;
}, A.__c = function(e, t) {
	t.some(function(e) {
		try {
			e.__h.some(en), e.__h = e.__h.filter(function(e) {
				return !e.__ || tn(e);
			});
		} catch (t) {
			e.__h = [function() {
				throw t;
			}];
		}
	}), ot && ot(e, t);
}, A.unmount = function(e) {
	st && st(e);
	var t, n, r = e.__c;
	r && r.__H && (r.__H.__.some(function(r) {
		try {
			if (r.__P && r.__c) {
				if (n === void 0) {
					for (n = e.__; n && (!n.__c || !n.__c.__P);) n = n.__;
					n &&= n.__c;
				}
				r.__P = n, _t(rt.push(r));
			} else en(r);
		} catch (e) {
			t = e;
		}
	}), r.__H = void 0, t && A.__e(t, r.__v));
};
var ht = typeof requestAnimationFrame == "function";
function gt(e) {
	var t = function() {
		clearTimeout(n), ht && cancelAnimationFrame(r), setTimeout(e);
	}, n = setTimeout(t, 35), r = ht && requestAnimationFrame(t);
}
function _t(e) {
	e != 1 && _e == A.requestAnimationFrame || ((_e = A.requestAnimationFrame) || gt)(mt);
}
function en(e) {
	var t = e.__c;
	typeof t == "function" && (e.__c = void 0, t());
}
function tn(e) {
	e.__c = e.__();
}
function nn(e, t) {
	return !e || e.length != t.length || t.some(function(t, n) {
		return !et(t, e[n]);
	});
}
// node_modules/@preact/signals-core/dist/signals-core.module.js
var rn = Symbol.for("preact-signals");
function an() {
	if (un > 1) un--;
	else {
		var e, t = !1;
		for ((function() {
			var e = mn;
			for (mn = void 0; e !== void 0;) {
				var t = e.S;
				if (t.v === e.v) for (var n = t.t; n !== void 0; n = n.x) n.i === e.i && (n.i = t.i);
				e = e.o;
			}
		})(); ln !== void 0;) {
			var n = ln;
			for (ln = void 0, dn++; n !== void 0;) {
				var r = n.u;
				if (n.u = void 0, n.f &= -3, !(8 & n.f) && _n(n)) try {
					n.c();
				} catch (n) {
					t ||= (e = n, !0);
				}
				n = r;
			}
		}
		if (dn = 0, un--, t) throw e;
	}
}
function on(e) {
	if (un > 0) return e();
	pn = ++fn, un++;
	try {
		return e();
	} finally {
		an();
	}
}
var sn, P = void 0;
function cn(e) {
	var t = P, n = sn;
	sn = P = void 0;
	try {
		return e();
	} finally {
		P = t, sn = n;
	}
}
var ln = void 0, un = 0, dn = 0, fn = 0, pn = 0, mn = void 0, hn = 0;
function gn(e) {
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
F.prototype.brand = rn, F.prototype.h = function() {
	return !0;
}, F.prototype.S = function(e) {
	var t = this, n = this.t;
	n !== e && e.e === void 0 && (e.x = n, this.t = e, n === void 0 ? cn(function() {
		var e;
		(e = t.W) == null || e.call(t);
	}) : n.e = e);
}, F.prototype.U = function(e) {
	var t = this;
	if (this.t !== void 0) {
		var n = e.e, r = e.x;
		n !== void 0 && (n.x = r, e.e = void 0), r !== void 0 && (r.e = n, e.x = void 0), e === this.t && (this.t = r, r === void 0 && cn(function() {
			var e;
			(e = t.Z) == null || e.call(t);
		}));
	}
}, F.prototype.subscribe = function(e) {
	var t = this;
	return cr(function() {
		var n = t.value;
		cn(function() {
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
	return cn(function() {
		return e.value;
	});
}, Object.defineProperty(F.prototype, "value", {
	get: function() {
		var e = gn(this);
		return e !== void 0 && (e.i = this.i), this.v;
	},
	set: function(e) {
		if (e !== this.v) {
			if (dn > 100) throw Error("Cycle detected");
			{
				let e = this;
				un !== 0 && dn === 0 && e.l !== pn && (e.l = pn, mn = {
					S: e,
					v: e.v,
					i: e.i,
					o: mn
				});
			}
			this.v = e, this.i++, hn++, un++;
			try {
				for (var t = this.t; t !== void 0; t = t.x) t.t.N();
			} finally {
				an();
			}
		}
	}
});
function I(e, t) {
	return new F(e, t);
}
function _n(e) {
	for (var t = e.s; t !== void 0; t = t.n) if (t.S.i !== t.i || !t.S.h() || t.S.i !== t.i) return !0;
	return !1;
}
function er(e) {
	for (var t = e.s; t !== void 0; t = t.n) {
		var n = t.S.n;
		if (n !== void 0 && (t.r = n), t.S.n = t, t.i = -1, t.n === void 0) {
			e.s = t;
			break;
		}
	}
}
function tr(e) {
	for (var t = e.s, n = void 0; t !== void 0;) {
		var r = t.p;
		t.i === -1 ? (t.S.U(t), r !== void 0 && (r.n = t.n), t.n !== void 0 && (t.n.p = r)) : n = t, t.S.n = t.r, t.r !== void 0 && (t.r = void 0), t = r;
	}
	e.s = n;
}
function nr(e, t) {
	F.call(this, void 0, t), this.x = e, this.s = void 0, this.g = hn - 1, this.f = 4;
}
nr.prototype = new F(), nr.prototype.h = function() {
	if (this.f &= -3, 1 & this.f) return !1;
	if ((36 & this.f) == 32 || (this.f &= -5, this.g === hn)) return !0;
	if (this.g = hn, this.f |= 1, this.i > 0 && !_n(this)) return this.f &= -2, !0;
	var e = P;
	try {
		er(this), P = this;
		var t = this.x();
		(16 & this.f || this.v !== t || this.i === 0) && (this.v = t, this.f &= -17, this.i++);
	} catch (e) {
		this.v = e, this.f |= 16, this.i++;
	}
	return P = e, tr(this), this.f &= -2, !0;
}, nr.prototype.S = function(e) {
	if (this.t === void 0) {
		this.f |= 36;
		for (var t = this.s; t !== void 0; t = t.n) t.S.S(t);
	}
	F.prototype.S.call(this, e);
}, nr.prototype.U = function(e) {
	if (this.t !== void 0 && (F.prototype.U.call(this, e), this.t === void 0)) {
		this.f &= -33;
		for (var t = this.s; t !== void 0; t = t.n) t.S.U(t);
	}
}, nr.prototype.N = function() {
	if (!(2 & this.f)) {
		this.f |= 6;
		for (var e = this.t; e !== void 0; e = e.x) e.t.N();
	}
}, Object.defineProperty(nr.prototype, "value", { get: function() {
	if (1 & this.f) throw Error("Cycle detected");
	var e = gn(this);
	if (this.h(), e !== void 0 && (e.i = this.i), 16 & this.f) throw this.v;
	return this.v;
} });
function rr(e, t) {
	return new nr(e, t);
}
function ir(e) {
	var t = e.j;
	if (e.j = void 0, typeof t == "function") {
		un++;
		var n = P;
		P = void 0;
		try {
			t();
		} catch (t) {
			throw e.x = void 0, e.f &= -2, e.f |= 8, ar(e), t;
		} finally {
			P = n, an();
		}
	}
}
function ar(e) {
	for (var t = e.s; t !== void 0; t = t.n) t.S.U(t);
	e.s = void 0, ir(e);
}
function or(e) {
	if (P !== this) throw Error("Out-of-order effect");
	tr(this), P = e, this.f &= -2;
	try {
		8 & this.f && ar(this);
	} finally {
		an();
	}
}
function sr(e, t) {
	this.x = e, this.j = void 0, this.s = void 0, this.u = void 0, this.f = 32, this.name = t?.name, sn && sn.push(this);
}
sr.prototype.c = function() {
	var e = this.S();
	try {
		if (8 & this.f || this.x === void 0) return;
		var t = this.x();
		typeof t == "function" && (this.j = t);
	} finally {
		e();
	}
}, sr.prototype.S = function() {
	if (1 & this.f) throw Error("Cycle detected");
	this.f |= 1, this.f &= -9, ir(this), er(this), un++;
	var e = P;
	return P = this, or.bind(this, e);
}, sr.prototype.N = function() {
	2 & this.f || (this.f |= 2, this.u = ln, ln = this);
}, sr.prototype.d = function() {
	this.x = void 0, this.f |= 8, 1 & this.f || ar(this);
}, sr.prototype.dispose = function() {
	this.d();
};
function cr(e, t) {
	var n = new sr(e, t);
	try {
		n.c();
	} catch (e) {
		throw n.d(), e;
	}
	var r = n.d.bind(n);
	return r[Symbol.dispose] = r, r;
}
// node_modules/@preact/signals/dist/signals.module.js
var lr, ur, dr, fr = typeof window < "u" && !!window.__PREACT_SIGNALS_DEVTOOLS__, pr = [], mr = [];
cr(function() {
	lr = this.N;
})();
function hr(t, n) {
	e[t] = n.bind(null, e[t] || function() {});
}
function gr(e) {
	if (dr) {
		var t = dr;
		dr = void 0, t();
	}
	dr = e && e.S();
}
function _r(e) {
	var t = this, r = e.data, i = L(r);
	i.name = "ReactiveDom", i.value = r;
	var a = N(function() {
		for (var e = t, r = t.__v; r = r.__;) if (r.__c) {
			r.__c.__$f |= 4;
			break;
		}
		var a = rr(function() {
			var e = i.value.value;
			return e === 0 ? 0 : !0 === e ? "" : e || "";
		}), o = rr(function() {
			return !Array.isArray(a.value) && !n(a.value);
		}), s = cr(function() {
			if (this.N = oi, o.value) {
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
_r.displayName = "ReactiveTextNode", Object.defineProperties(F.prototype, {
	constructor: {
		configurable: !0,
		value: b(S, null).constructor
	},
	type: {
		configurable: !0,
		value: _r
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
}), hr("__b", function(e, t) {
	if (gr(), ur = void 0, typeof t.type == "string") {
		var n, r = t.props;
		for (var i in r) if (i !== "children") {
			var a = r[i];
			a instanceof F && (n || (t.__np = n = {}), n[i] = a, r[i] = a.peek());
		}
	}
	e(t);
}), hr("__r", function(e, t) {
	if (e(t), t.type !== S) {
		gr();
		var n, r = t.__c;
		r && (r.__$f &= -2, (n = r.__$u) === void 0 && (r.__$u = n = function(e, t) {
			var n;
			return cr(function() {
				n = this;
			}, { name: t }), n.c = e, n;
		}(function(e) {
			return function() {
				var t;
				fr && ((t = this.y) == null || t.call(this)), e.__$f |= 1, e.setState({});
			};
		}(r), typeof t.type == "function" ? t.type.displayName || t.type.name : ""))), ur = r, gr(n);
	}
}), hr("__e", function(e, t, n, r) {
	gr(), ur = void 0, e(t, n, r);
}), hr("diffed", function(e, t) {
	gr(), ur = void 0;
	var n;
	if (typeof t.type == "string" && (n = t.__e)) {
		var r = t.__np, i = t.props, a = n.U;
		if (a) for (var o in a) {
			var s = a[o];
			s === void 0 || r && o in r || (s.d(), a[o] = void 0);
		}
		if (r) for (var c in a || (a = {}, n.U = a), r) {
			var l = a[c], u = r[c];
			l === void 0 ? (l = ei(n, c, u, i), a[c] = l) : l.o(u, i);
		}
	}
	e(t);
});
function ei(e, t, n, r) {
	var i = t in e && e.ownerSVGElement === void 0, a = I(n);
	return {
		o: function(e, t) {
			a.value = e, r = t;
		},
		d: cr(function() {
			this.N = oi;
			var n = a.value.value;
			r[t] !== n && (r[t] = n, i ? e[t] = n : n != null && (!1 !== n || t[4] === "-") ? e.setAttribute(t, n) : e.removeAttribute(t));
		})
	};
}
hr("unmount", function(e, t) {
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
}), hr("__k", function(e) {
	return cn(e);
}), hr("__h", function(e, t, n, r) {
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
function L(e, t) {
	return N(function() {
		return I(e, t);
	}, []);
}
var ti = typeof requestAnimationFrame > "u" ? setTimeout : function(e) {
	var t = function() {
		clearTimeout(n), cancelAnimationFrame(r), e();
	}, n = setTimeout(t, 35), r = requestAnimationFrame(t);
}, ni = function(e) {
	queueMicrotask(function() {
		queueMicrotask(e);
	});
};
function ri() {
	on(function() {
		for (var e; e = pr.shift();) lr.call(e);
	});
}
function ii() {
	pr.push(this) === 1 && (e.requestAnimationFrame || ti)(ri);
}
function ai() {
	on(function() {
		for (var e; e = mr.shift();) lr.call(e);
	});
}
function oi() {
	mr.push(this) === 1 && (e.requestAnimationFrame || ni)(ai);
}
function si(e, t) {
	var n = M(e);
	n.current = e;
	var r = ur;
	j(function() {
		return cr(function() {
			if (this.N = ii, !(r && 8 & r.__$f)) return n.current();
		}, t);
	}, []);
}
// src/i18n/translate.ts
var ci = I("en"), li = [
	"ar",
	"fa",
	"he",
	"ur"
], ui = [], R = (e) => `⁨${e}⁩`;
function di(e, t = {}) {
	let n = I({
		code: "en",
		texts: e
	});
	return ui.push(async (r) => {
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
		}(typeof o == "object" ? fi(o, i, r) : String(o), r, i);
	};
}
function fi(e, t, { count: n = 0 }) {
	return e[new Intl.PluralRules(t).select(Number(n))] ?? e.other;
}
function pi(e, t) {
	for (let n of e) {
		let e = n.toLowerCase().split(/[-_]/)[0] ?? "";
		if (t.includes(e)) return e;
	}
	return "en";
}
async function mi(e, t) {
	let n = pi(e, t);
	try {
		await Promise.all(ui.map((e) => e(n)));
	} catch {
		await Promise.all(ui.map((e) => e("en")));
	}
	ci.value = e.find((e) => e.toLowerCase().startsWith(n)) ?? n, document.documentElement.lang = ci.value, document.documentElement.dir = li.includes(n) ? "rtl" : "ltr";
}
// \0vite/preload-helper.js
var hi = (function() {
	let e = typeof document < "u" && document.createElement("link").relList;
	return e && e.supports && e.supports("modulepreload") ? "modulepreload" : "preload";
})(), gi = function(e, t) {
	return new URL(e, t).href;
}, _i = {}, ea = {}, ta = function(e) {
	return e.pathname.endsWith(".css");
}, na = function(e, t, n) {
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
}, z = function(e, t, n) {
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
			t = gi(t, n);
			let i = (r = t, import.meta.resolve ? new URL(import.meta.resolve(r)) : new URL(r, import.meta.url)), o = ta(i);
			return na(_i, i.href, () => {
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
				let t = o ? e.styles : e.all, n = o ? ea[i.href] : void 0;
				if (!n && t.has(i.href)) return;
				let r = document.createElement("link");
				if (r.rel = o ? "stylesheet" : hi, o || (r.as = "script"), r.crossOrigin = "", r.href = i.href, a && r.setAttribute("nonce", a), n && delete ea[i.href], n?.isConnected ? n.replaceWith(r) : document.head.appendChild(r), o) return new Promise((e, t) => {
					let n = (a) => {
						r.removeEventListener("load", n), r.removeEventListener("error", n), a.type === "error" ? (ea[i.href] = r, t(Error(`Unable to preload CSS for ${i}`))) : e(a);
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
}, ra = {
	ar: () => z(() => import("./customer-ar.js"), [], import.meta.url),
	de: () => z(() => import("./customer-de.js"), [], import.meta.url),
	es: () => z(() => import("./customer-es.js"), [], import.meta.url),
	fr: () => z(() => import("./customer-fr.js"), [], import.meta.url),
	it: () => z(() => import("./customer-it.js"), [], import.meta.url),
	ja: () => z(() => import("./customer-ja.js"), [], import.meta.url),
	nl: () => z(() => import("./customer-nl.js"), [], import.meta.url),
	pl: () => z(() => import("./customer-pl.js"), [], import.meta.url),
	pt: () => z(() => import("./customer-pt.js"), [], import.meta.url),
	tr: () => z(() => import("./customer-tr.js"), [], import.meta.url),
	zh: () => z(() => import("./customer-zh.js"), [], import.meta.url)
};
[...Object.keys(ra)];
var B = di(he, ra), ia = [
	"byte",
	"kilobyte",
	"megabyte",
	"gigabyte"
];
function aa(e) {
	let t = e < 1e3 ? 0 : Math.min(3, Math.floor(Math.log2(e) / 10) || 1), n = e / 1024 ** t, r = t ? "short" : "long", i = {
		style: "unit",
		unit: ia[t] ?? "byte",
		unitDisplay: r,
		maximumFractionDigits: +(n < 10)
	};
	return new Intl.NumberFormat(ci.value, i).format(n);
}
// src/i18n/errors.ts
var oa = {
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
}, sa = ({ code: e, limit: t = 0 }) => B(e && oa[e] || "refused.other", { size: aa(t) }), ca = new Map();
function la(e, t) {
	let n = `${ci.value} ${e}`, r = ca.get(n);
	if (r) return r;
	let i = new Intl.DateTimeFormat(ci.value, t);
	return ca.set(n, i), i;
}
function ua(e) {
	try {
		return new Intl.DisplayNames([ci.value], { type: "language" }).of(e) ?? e;
	} catch {
		return e;
	}
}
var V = (e) => la("time", {
	hour: "numeric",
	minute: "2-digit"
}).format(new Date(e)), da = (e) => la("clock", {
	hour: "2-digit",
	minute: "2-digit",
	second: "2-digit"
}).format(new Date(e)), fa = (e) => la("full", {
	dateStyle: "full",
	timeStyle: "short"
}).format(new Date(e));
function pa(e, t) {
	let n = (e) => new Date(e).setHours(12, 0, 0, 0);
	return Math.round((n(t) - n(e)) / 864e5);
}
function ma(e) {
	let t = new Intl.RelativeTimeFormat(ci.value, { numeric: "auto" }).format(e, "day");
	return t.charAt(0).toLocaleUpperCase(ci.value) + t.slice(1);
}
function ha(e, t = Date.now()) {
	let n = pa(e, t);
	if (n === 0 || n === 1) return ma(-n);
	let r = new Date(e).getFullYear() === new Date(t).getFullYear(), i = {
		weekday: "long",
		day: "numeric",
		month: "long"
	};
	return la(r ? "day" : "year", r ? i : {
		...i,
		year: "numeric"
	}).format(new Date(e));
}
function ga(e, t = Date.now()) {
	let n = new Date(e).getFullYear() === new Date(t).getFullYear(), r = {
		day: "numeric",
		month: "short"
	};
	return la(n ? "short" : "shortYear", n ? r : {
		...r,
		year: "numeric"
	}).format(new Date(e));
}
function _a(e, t = Date.now()) {
	let n = pa(t, e);
	return n === 0 ? V(e) : Math.abs(n) === 1 ? `${ma(n)} ${V(e)}` : `${n > 0 && n < 7 ? la("weekday", { weekday: "short" }).format(new Date(e)) : ga(e, t)} ${V(e)}`;
}
function eo(e) {
	let t = Math.max(0, Math.floor(e)), n = (e) => String(e).padStart(2, "0"), [r, i, a] = [
		Math.floor(t / 3600),
		Math.floor(t / 60) % 60,
		t % 60
	];
	return r ? `${r}:${n(i)}:${n(a)}` : `${i}:${n(a)}`;
}
// src/i18n/staff/en.ts
var to = {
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
	"event.unparked.due": "No longer parked: the due time was reached",
	"event.tags": "Tags: {changes}",
	"event.contactTags": "Contact tags: {changes}",
	"event.missedFirstReply": "The deadline for the first reply was missed",
	"event.missedNextReply": "The deadline for the next reply was missed",
	"workbin.own": "My workbin",
	"workbin.personal": "{name}'s workbin",
	"tags.find": "Find a tag",
	"tags.remove": "Remove tag {tag}",
	"form.cancel": "Cancel",
	"form.close": "Close",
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
	"refused.levelTooLow": "This feature is not enabled on the server."
}, no = ["en", "de"], H = di(to, { de: () => z(() => import("./staff-de.js"), [], import.meta.url) });
// src/i18n/names.ts
function ro(e, t = e) {
	if (t && t !== e) return t;
	let n = e.replaceAll("_", " ").trim();
	return n.charAt(0).toLocaleUpperCase() + n.slice(1);
}
var io = (e) => e.replace(/`([^`]*)`/g, "“$1”"), ao = import.meta.url, U = new URL("..", ao);
function W() {
	return Array.from(crypto.getRandomValues(new Uint8Array(16)), (e) => e.toString(16).padStart(2, "0")).join("");
}
var oo = (e) => 20 + Math.random() * Math.min(4e3, 100 * 2 ** e), so = (e) => new Promise((t) => setTimeout(t, e)), co = {
	skew: 0,
	sync(e) {
		let t = Date.parse(e ?? "") + 500 - Date.now();
		Number.isNaN(t) || (co.skew = Math.abs(t) > 2e3 ? t : 0);
	},
	now() {
		return Date.now() + co.skew;
	},
	secondsUntil(e) {
		return Math.max(0, Math.ceil((Date.parse(e) - co.now()) / 1e3));
	}
};
// \0@oxc-project+runtime@0.163.0/helpers/esm/typeof.js
function lo(e) {
	"@babel/helpers - typeof";
	return lo = typeof Symbol == "function" && typeof Symbol.iterator == "symbol" ? function(e) {
		return typeof e;
	} : function(e) {
		return e && typeof Symbol == "function" && e.constructor === Symbol && e !== Symbol.prototype ? "symbol" : typeof e;
	}, lo(e);
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/toPrimitive.js
function uo(e, t) {
	if (lo(e) != "object" || !e) return e;
	var n;
	if (typeof Symbol < "u" && (n = e[Symbol.toPrimitive]) !== void 0) {
		var r = n.call(e, t || "default");
		if (lo(r) != "object") return r;
		throw TypeError("@@toPrimitive must return a primitive value.");
	}
	return (t === "string" ? String : Number)(e);
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/defineProperty.js
function G(e, t, n) {
	return (t = function(e) {
		var t = uo(e, "string");
		return lo(t) == "symbol" ? t : t + "";
	}(t)) in e ? Object.defineProperty(e, t, {
		value: n,
		enumerable: !0,
		configurable: !0,
		writable: !0
	}) : e[t] = n, e;
}
// src/transport/http.ts
var fo = (e) => e === 0 || e === 429 || e >= 500, K = class extends Error {
	constructor(e, t, n) {
		let r = t?.detail || t?.title;
		super(r || (e ? `the server returned HTTP ${e}` : "the server cannot be reached")), G(this, "status", void 0), G(this, "code", void 0), G(this, "details", void 0), G(this, "retryAfterMs", void 0), this.status = e, this.details = t ?? {}, this.code = t?.code, this.retryAfterMs = Number(n) > 0 ? Number(n) * 1e3 : 0;
	}
	get retryable() {
		return fo(this.status);
	}
};
function po(e, { path: t = {}, query: n = {} }) {
	let r = new URL(`.${e.replace(/\{(\w+)\}/g, (e, n) => encodeURIComponent(t[n] ?? ""))}`, U);
	return r.search = Object.entries(n).filter(([, e]) => (e ?? "") !== "").map((e) => e.map((e) => encodeURIComponent(e ?? "")).join("=")).join("&"), r;
}
async function mo(e, t = {}) {
	let { token: n, body: r, header: i, timeoutMs: a = 1e4 } = t, [o, s = ""] = e.split(" "), c, l;
	try {
		c = await fetch(po(s, t), {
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
		throw new K(0);
	}
	co.sync(c.headers.get("Date"));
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
async function ho(e, t = () => {}) {
	for (let n = 0;; n += 1) try {
		return await e();
	} catch (e) {
		if (!(e instanceof K) || !e.retryable) throw e;
		t(e), await so(Math.max(e.retryAfterMs, oo(n)));
	}
}
// src/transport/socket.ts
var go = {
	visible: 1500,
	hidden: 25e3
}, _o = {
	first: 2e3,
	longest: 16e3
}, es = {
	after: 15e3,
	longest: 3e3
}, ts = class {
	constructor(e) {
		G(this, "lastReceivedAt", 0), G(this, "options", void 0), G(this, "socket", null), G(this, "opened", !1), G(this, "stopped", !1), G(this, "attempt", 0), G(this, "lastActiveAt", Date.now()), G(this, "pingSentAt", 0), G(this, "pongTimeout", _o.first), G(this, "pingTimer", void 0), G(this, "connectTimer", void 0), G(this, "retryTimer", null), G(this, "wake", () => {
			document.visibilityState === "visible" && this.probe();
		}), this.options = e;
	}
	start() {
		window.addEventListener("online", this.wake), document.addEventListener("visibilitychange", this.wake), this.pingTimer = setInterval(() => {
			this.open && !this.pingSentAt && Date.now() - this.lastReceivedAt > go[document.visibilityState] && this.probe();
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
			this.pingSentAt = 0, this.socket !== t || this.lastReceivedAt >= e || (this.pongTimeout = Math.min(_o.longest, this.pongTimeout * 2), this.drop());
		}, this.pongTimeout);
	}
	reconnect() {
		this.socket && this.drop();
	}
	connect() {
		this.retryTimer && clearTimeout(this.retryTimer), this.retryTimer = null;
		let e = new URL(this.options.path(), U);
		e.protocol = e.protocol.replace("http", "ws");
		let { token: t } = this.options, n = new WebSocket(e, ["holdfast.v1", `bearer.${typeof t == "string" ? t : t()}`]);
		this.socket = n, this.opened = !1;
		let r = Math.min(8e3, 1e3 * 2 ** Math.max(0, this.attempt - 1));
		this.connectTimer = setTimeout(() => void this.drop(), r), n.onopen = () => this.onOpen(), n.onmessage = ({ data: e }) => this.receive(n, JSON.parse(e)), n.onclose = ({ code: e }) => void this.drop(e);
	}
	receive(e, t) {
		this.lastReceivedAt = Date.now(), this.pingSentAt && this.lastReceivedAt - this.pingSentAt < _o.first && (this.pongTimeout = _o.first), t.pong || (this.lastActiveAt = this.lastReceivedAt), t.resume ? this.migrate(e, Date.now() + t.resume.within_ms / 2) : this.options.onFrame(t);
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
		return this.attempt === 1 && !this.isBusy() && Date.now() - this.lastActiveAt > es.after ? Math.random() * es.longest : 0;
	}
	async drop(e) {
		let t = this.opened;
		if (this.closeSocket(), this.opened = !1, t && this.options.onDisconnect(), e === 4001 || e === 4002) return this.stop(), this.options.onEnd(e);
		this.attempt += 1, !await (this.options.onLost?.(this.attempt) ?? !0) || this.stopped || this.socket || this.retryTimer || (this.retryTimer = setTimeout(() => this.connect(), oo(this.attempt) + this.idleDelay()));
	}
}, ns = 3e3, rs = (e) => `${e.seq} ${e.at} ${e.type}`, is = 0;
function as() {
	return is = Math.max(is + 1, Date.now() * 1e3);
}
var os = class {
	constructor(e) {
		G(this, "seq", 0), G(this, "outbox", void 0), G(this, "live", !1), G(this, "options", void 0), G(this, "knownSeq", void 0), G(this, "inFlight", null), G(this, "fingerprints", new Map()), G(this, "unverified", !1), G(this, "verifyFailed", !1), G(this, "verifyTimer", void 0), G(this, "slowTimer", void 0), this.options = e;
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
		return e.seq > this.seq ? !this.unverified : (e.seq === this.seq && (this.unverified = !1), this.fingerprints.get(e.seq) === rs(e));
	}
	accept(e) {
		if (e.seq <= this.seq) return;
		this.seq = e.seq, this.fingerprints.set(e.seq, rs(e)), this.seq > this.knownSeq && (this.knownSeq = this.seq, this.options.store.set(`${this.options.name}.seq`, this.knownSeq));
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
			n: as(),
			at: new Date().toISOString(),
			frame: t,
			state: "sending"
		};
		return this.outbox.push(n), this.persist(n), this.changed(), this.live || this.options.onSlow?.(), t.id;
	}
	connected() {
		this.live = !0, clearTimeout(this.verifyTimer), this.verifyTimer = setTimeout(() => {
			this.unverified && (this.verifyFailed = !0, this.options.onUnverified());
		}, ns), this.sendNext();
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
		fo(n) || r === "unknown" ? setTimeout(() => this.sendNext(), Math.max(i, 500 + Math.random() * 500)) : (a.state = "refused", a.refusal = e, a.frame.text ? this.persist(a) : this.unpersist(a), this.changed());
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
function ss(e, t) {
	if (t.event && !e.matchesHistory(t.event)) e.rewind();
	else if (t.event) e.accept(t.event);
	else if (t.ack) e.acknowledge(t.ack);
	else if (t.refused) e.reject(t.refused);
	else return !1;
	return !0;
}
// src/transport/store.ts
function cs() {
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
var ls = class {
	constructor(e, t) {
		G(this, "prefix", void 0), G(this, "area", void 0), this.prefix = t;
		let n;
		try {
			(n = window[e]).getItem("probe");
		} catch {
			n = cs();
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
}, us = new ls("sessionStorage", "holdfast.desk."), ds = new ls("localStorage", "holdfast."), q = I(us.get("me")), fs = rr(() => q.value?.roles?.includes("supervisor") ?? q.value !== null), ps = rr(() => q.value?.roles?.includes("admin") ?? !1), ms = I(), hs = (e, t) => mo(e, {
	token: q.peek()?.token,
	...t
}), J = hs, gs = ((e, t) => ho(() => hs(e, t)));
function _s() {
	let e = ds.get("device") ?? `desk-${W().slice(0, 8)}`;
	return ds.set("device", e), e;
}
async function ec(e, t) {
	nc(await J("POST /v1/sign-in", { body: {
		agent: e,
		password: t,
		device: _s()
	} }));
}
function tc({ token: e, agent: t, nick: n, roles: r, expires_at: i }) {
	let a = JSON.parse(JSON.stringify({
		token: e,
		agent: t,
		nick: n,
		roles: r,
		expires_at: i
	}));
	return us.set("me", a), a;
}
function nc(e) {
	let t = tc(e);
	ms.value = void 0, q.value = t;
}
function rc(e) {
	us.remove("me"), ms.value = e, q.value = null;
}
var ic = "sign_out_unconfirmed", ac = 6;
async function oc() {
	let { value: e } = q;
	if (rc(), ds.set("signedOut", !0), e) {
		for (let t = 0; t < ac && !q.peek(); t += 1) try {
			await J("POST /v1/sign-out", {
				token: e.token,
				body: {}
			});
			return;
		} catch (e) {
			if (e instanceof K && e.status === 401) return;
			await so(oo(t));
		}
		q.peek() || (ms.value = ic);
	}
}
// src/staff/choices.ts
var Y = I(null);
async function sc() {
	try {
		Y.value = await J("GET /v1/choices", {});
	} catch (e) {
		e instanceof K && e.status === 404 && (Y.value = null);
	}
	return Y.value !== null;
}
var cc = (e) => ro(e, Y.value?.queues.find((t) => t.queue === e)?.title), lc = (e) => ro(e, Y.value?.services.find((t) => t.service === e)?.title), X = (e) => Y.value?.agents.find((t) => t.agent === e)?.nick || e, uc = (e) => ro(e), dc = (e) => Y.value?.services.find((t) => t.service === e), fc = () => Y.value?.contacts === !0, pc = (e) => Y.value?.channels?.find((t) => t.channel === e), mc = (e) => ro(e, pc(e)?.title), hc = (e, t) => ro(e, dc(t)?.steps?.find((t) => t.step === e)?.title), gc = (e) => ro(e, Y.value?.tags?.find((t) => t.tag === e)?.title), _c = (e) => (Y.value?.tags ?? []).filter(({ units: t }) => !e || t.includes(e)).map(({ tag: e }) => e), el = (e = {}) => Object.entries(e).map(([e, t]) => `${ro(e)} ${t}`).join(", "), tl = I([]);
function nl(e) {
	let t = e.match(/^agent:(.*)/)?.[1];
	return t === void 0 ? ro(e, tl.value.find((t) => t.workbin === e)?.title) : t === q.value?.agent ? H("workbin.own") : H("workbin.personal", { name: X(t) });
}
// node_modules/preact/jsx-runtime/dist/jsxRuntime.mjs
var rl = Symbol.for("pv"), il = 0;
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
		constructor: rl,
		__v: --il,
		__i: -1,
		__u: 0
	};
	return (a || o) && (u.__source = a, u.__self = o), e.vnode && e.vnode(u), u;
}
// src/ui/logo.ts
var al = "M12 2.5v10M12 8.5c3.2 0 4.7-2 4.7-5M12 6.5c-2.7 0-4-1.5-4-3.5M12 12.5c0 4.5-6 3-7 8M12 12.5c0 4.5 6 3 7 8M12 12.5v8M3 20.5h18", Q = (e) => ({ size: t, mirror: n, class: r }) => Z("svg", {
	class: `icon ${t ?? ""} ${n ? "turn" : ""} ${r ?? ""}`,
	viewBox: "0 0 16 16",
	"aria-hidden": "true",
	children: e()
}), ol = Q(() => Z("path", {
	d: al,
	transform: "scale(0.667)",
	"stroke-width": "1.7"
})), sl = Q(() => Z(S, { children: [Z("rect", {
	x: "2",
	y: "2.5",
	width: "12",
	height: "11",
	rx: "2"
}), Z("path", { d: "M6 2.5v11M8.5 6h3M8.5 9h3" })] })), cl = Q(() => Z(S, { children: [Z("path", { d: "M3 12.5a6.2 6.2 0 1 1 10 0" }), Z("path", { d: "M8 9.5 10.3 6M8 9.5h0" })] })), ll = Q(() => Z(S, { children: [Z("path", { d: "M2.5 8a5.6 5.6 0 1 0 1.9-4.2L2.5 5.5" }), Z("path", { d: "M2.5 2.5v3h3M8 5v3.2l2 1.3" })] })), ul = Q(() => Z("path", { d: "M4.5 6.3 8 9.8l3.5-3.5" })), dl = Q(() => Z(S, { children: [Z("circle", {
	cx: "7",
	cy: "7",
	r: "4.5"
}), Z("path", { d: "M10.4 10.4 14 14" })] })), fl = Q(() => Z(S, { children: [Z("path", { d: "M2.4 13.6l.8-2.8a5.9 5.9 0 1 1 2.2 2.1z" }), Z("path", { d: "M6 6c0 2.3 1.7 4 4 4" })] })), pl = Q(() => Z(S, { children: [Z("path", { d: "M3.5 3h9A1.5 1.5 0 0 1 14 4.5v5a1.5 1.5 0 0 1-1.5 1.5H7.5L4.5 13.5V11h-1A1.5 1.5 0 0 1 2 9.5v-5A1.5 1.5 0 0 1 3.5 3z" }), Z("path", { d: "M5.3 7h0M8 7h0M10.7 7h0" })] })), ml = Q(() => Z(S, { children: [Z("rect", {
	x: "2",
	y: "3",
	width: "12",
	height: "10",
	rx: "2"
}), Z("path", { d: "M2 6.3h12" })] })), hl = Q(() => Z(S, { children: [Z("path", { d: "M14 2.5 2 7.2l4.3 1.9L8.5 13.5z" }), Z("path", { d: "M14 2.5 6.3 9.1" })] })), gl = Q(() => Z(S, { children: [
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
] })), _l = Q(() => Z(S, { children: [Z("rect", {
	x: "2",
	y: "3.5",
	width: "12",
	height: "9",
	rx: "1.5"
}), Z("path", { d: "M2.5 4.5 8 8.7l5.5-4.2" })] })), eu = Q(() => Z(S, { children: [Z("circle", {
	cx: "8",
	cy: "3.4",
	r: "1.4"
}), Z("path", { d: "M8 4.8V14M5.5 7.2h5M2.8 9.3c0 2.8 2.3 4.7 5.2 4.7s5.2-1.9 5.2-4.7" })] })), tu = Q(() => Z(S, { children: [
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
] })), nu = Q(() => Z("path", { d: "M2.5 5.3h10.2M10 2.6l2.7 2.7L10 8M13.5 10.7H3.3M6 8l-2.7 2.7L6 13.4" })), ru = Q(() => Z("path", {
	d: "M3.5 8h0M8 8h0M12.5 8h0",
	"stroke-width": "2"
})), iu = Q(() => Z(S, { children: [Z("path", { d: "M8 1.8l5 1.8v4c0 3.2-2.1 5.4-5 6.6-2.9-1.2-5-3.4-5-6.6v-4z" }), Z("path", { d: "M5.8 8l1.6 1.6 3-3.4" })] })), au = Q(() => Z("path", { d: "M3.3 8.6l3 3 6.4-7.2" })), ou = Q(() => Z("path", { d: "M6.3 4.2A6.5 6.5 0 0 1 8 4c3.9 0 6.2 4 6.2 4a11 11 0 0 1-1.7 2.1M4 5.3A10.5 10.5 0 0 0 1.8 8S4.1 12 8 12c1 0 1.9-.3 2.7-.6M2.5 2.5l11 11" })), su = Q(() => Z(S, { children: [Z("path", { d: "M1.8 8S4.1 4 8 4s6.2 4 6.2 4-2.3 4-6.2 4S1.8 8 1.8 8z" }), Z("circle", {
	cx: "8",
	cy: "8",
	r: "1.7"
})] })), cu = Q(() => Z(S, { children: [Z("rect", {
	x: "2.5",
	y: "2.5",
	width: "8",
	height: "8",
	rx: "1.5"
}), Z("path", { d: "M13.5 6v6a1.5 1.5 0 0 1-1.5 1.5H6" })] })), lu = Q(() => Z("path", { d: "M1.3 8.6l3 3L10.5 4.4M7.6 10.9l.7.7L14.7 4.4" })), uu = Q(() => Z(S, { children: [Z("circle", {
	cx: "8",
	cy: "8",
	r: "5.8"
}), Z("path", { d: "M8 4.8V8l2.2 1.4" })] })), du = Q(() => Z("path", { d: "M2 6.5a9 9 0 0 1 3.2-2M8 3.8c2.3 0 4.4 1 6 2.7M4.6 9.3a5 5 0 0 1 2.6-1.4M8 12.3h0M2.5 2.5l11 11" })), fu = Q(() => Z("path", { d: "M6.3 4.5 9.8 8l-3.5 3.5" })), pu = Q(() => Z(S, { children: [Z("rect", {
	x: "2.5",
	y: "2.5",
	width: "11",
	height: "11",
	rx: "2.5"
}), Z("path", { d: "M9.3 5.3l-2.6 5.4" })] })), mu = Q(() => Z("path", { d: "M13 7.5 8 12.6a3 3 0 0 1-4.3-4.3l5.3-5.2a2 2 0 0 1 2.9 2.9L6.7 11a1 1 0 0 1-1.4-1.4L9.8 5" })), hu = Q(() => Z("path", { d: "M6 4h8M6 8h8M6 12h8M2.6 4h0M2.6 8h0M2.6 12h0" })), gu = Q(() => Z("path", { d: "M3 8h9.5M8.5 4l4 4-4 4" })), _u = Q(() => Z("path", {
	"stroke-dasharray": "2 2.2",
	d: "M8 1.8l5 1.8v4c0 3.2-2.1 5.4-5 6.6-2.9-1.2-5-3.4-5-6.6v-4z"
})), ed = Q(() => Z(S, { children: [Z("circle", {
	cx: "6.5",
	cy: "5.5",
	r: "2.5"
}), Z("path", { d: "M2 13.5c0-2.7 2-4 4.5-4s4.5 1.3 4.5 4M13 4.5v4M11 6.5h4" })] })), td = Q(() => Z("path", { d: "M8 3v10M3 8h10" })), nd = Q(() => Z(S, { children: [Z("rect", {
	x: "2.5",
	y: "3.5",
	width: "11",
	height: "10",
	rx: "2"
}), Z("path", { d: "M2.5 6.8h11M5.5 2v2.5M10.5 2v2.5" })] })), rd = Q(() => Z(S, { children: [Z("circle", {
	cx: "8",
	cy: "8",
	r: "5.8"
}), Z("path", { d: "M2.2 8h11.6M8 2.2c3.2 3.4 3.2 8.2 0 11.6M8 2.2c-3.2 3.4-3.2 8.2 0 11.6" })] })), id = Q(() => Z("path", { d: "M8 2.5v7M5 6.8l3 3 3-3M3 13h10" })), ad = Q(() => Z("path", { d: "M4 4l8 8M12 4l-8 8" })), od = Q(() => Z("path", { d: "M4 2.8h8A2.2 2.2 0 0 1 14.2 5v4.3a2.2 2.2 0 0 1-2.2 2.2H8.2L4.8 14v-2.5H4a2.2 2.2 0 0 1-2.2-2.2V5A2.2 2.2 0 0 1 4 2.8z" })), sd = Q(() => Z("path", { d: "M8 13V3.5M4 7.5l4-4 4 4" })), cd = Q(() => Z(S, { children: [Z("rect", {
	x: "3",
	y: "5.5",
	width: "10",
	height: "7.5",
	rx: "2"
}), Z("path", { d: "M8 5.5V2.8M6 9.2h0M10 9.2h0" })] })), ld = Q(() => Z("path", { d: "M4 2h5l3.5 3.5V14H4zM9 2v3.5h3.5" })), ud = Q(() => Z("path", { d: "M8 2.5 14.2 13H1.8zM8 6.5v3M8 11.2h0" })), dd = Q(() => Z("path", { d: "M4 11V7.5a4 4 0 0 1 8 0V11l1 1.5H3zM7 14.5h2" })), fd = Q(() => Z("path", { d: "M2.5 2.5h5.3l6 6-5.3 5.3-6-6zM5.5 5.5h0" })), pd = Q(() => Z("path", { d: "M2.5 13.5l.7-3.2 7.8-7.8 2.5 2.5-7.8 7.8zM9.3 4.2l2.5 2.5" })), md = Q(() => Z("path", { d: "M2 9l2-6h8l2 6v4H2zM2 9h3.5l1 1.7h3l1-1.7H14" })), hd = Q(() => Z("path", { d: "M6.5 3H3v10h10V9.5M9.5 2.5h4v4M13.5 2.5 7.5 8.5" })), gd = Q(() => Z(S, { children: [Z("circle", {
	cx: "8",
	cy: "5.5",
	r: "2.5"
}), Z("path", { d: "M3.5 13.5c0-2.7 2-4 4.5-4s4.5 1.3 4.5 4" })] })), _d = Q(() => Z("path", { d: "M6 3.5 2.5 7 6 10.5M2.5 7h7a4 4 0 0 1 4 4v1.5" })), ef = Q(() => Z(S, { children: [Z("circle", {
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
function tf({ label: e, hint: t, error: n, lines: r, choices: i, emptyLabel: a, id: o, class: s, ...c }) {
	let l = ft(), u = o ?? l, d = n ? `${u}-trouble` : void 0, f = {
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
function nf({ name: e, highlighted: t, icon: n, class: r }) {
	let i = [...(e ?? "").trim()][0]?.toLocaleUpperCase();
	return Z("span", {
		class: `face ${t ? "ours" : ""} ${r ?? ""}`,
		"aria-hidden": "true",
		children: n ? Z(n, {}) : i
	});
}
// src/conversation/content/answers.ts
function rf({ type: e, items: t }) {
	return (e === "cards" ? t.flatMap(({ actions: e = [] }) => e.filter(({ url: e }) => !e)) : t).map(({ id: e = "", title: t = "" }) => ({
		id: e,
		title: t
	}));
}
function af(e, { picked: t = [], values: n = {} }) {
	let r = rf(e).filter(({ id: e }) => t.includes(e)), i = e.items.filter(({ id: e }) => e && n[e]);
	return [...r.length ? [r.map(({ title: e }) => e).join(", ")] : [], ...i.map(({ id: e = "", title: t = "" }) => `${t}: ${n[e]}`)].join("\n");
}
var of = (e) => e.map((e, t) => `${t + 1} ${e}`).join("\n");
function sf(e, { items: t }) {
	let n = new Set(t.map(({ title: e }) => e?.trim().toLowerCase()).filter(Boolean)), r = e.split("\n"), i = (e) => {
		let t = e.trim().toLowerCase();
		return !t || n.has(t) || n.has(t.replace(/^(\d+|[-*•])[.):]?\s*/, ""));
	}, a = r.findLastIndex((e) => !i(e));
	return a < 0 ? e : r.slice(0, a + 1).join("\n");
}
function cf(e, t) {
	let n = [];
	for (let r of e) {
		let e = t(r), i = n.at(-1);
		i?.[0] === e ? i[1].push(r) : n.push([e, [r]]);
	}
	return n;
}
// src/staff/time.ts
var lf = 5e3, uf = I(co.now()), df = I(!0), ff = I(co.now());
function pf(e) {
	let t = Date.now(), n = () => {
		let n = e();
		df.value = Date.now() - (n || t) < lf, n && (ff.value = n + co.skew), df.value && (uf.value = co.now());
	};
	n();
	let r = setInterval(n, 1e3);
	return () => clearInterval(r);
}
var mf = (e) => Math.max(0, Math.floor((uf.value - Date.parse(e)) / 1e3));
// src/staff/parts/Dialog.tsx
function hf({ label: e, class: t, onClose: n, children: r }) {
	let i = M(null), a = M(!0);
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
function gf({ title: e, action: t, disabled: n, error: r, onSubmit: i, onClose: a, children: o }) {
	return Z(hf, {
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
				Z(_f, { text: r }),
				Z("div", {
					class: "row actions",
					children: [Z($, {
						onClick: a,
						children: H(t ? "form.cancel" : "form.close")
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
var _f = ({ text: e }) => e ? Z("p", {
	class: "error-line",
	role: "alert",
	children: e
}) : null;
function ep({ onSelect: e, detail: t, status: n, children: r, ...i }) {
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
var tp = {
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
	level_too_low: "refused.levelTooLow"
};
function np(e) {
	let t = e.code && tp[e.code];
	return t ? H(t) : (e.code === "malformed_field" || e.code === "too_large") && e.field && e.field !== "text" && e.detail || sa(e);
}
// src/staff/requests.ts
var rp = (e, t = np) => e instanceof K ? t(e.details) : String(e), ip = class {
	constructor(e) {
		G(this, "data", I(null)), G(this, "problem", I(null)), G(this, "read", void 0), G(this, "generation", 0), this.read = e;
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
			await so(Math.max(n.retryAfterMs, oo(t)));
		}
	}
	cancel() {
		this.generation += 1;
	}
};
function ap(e, t, n = null) {
	let r = N(() => new ip(e), [t]);
	return j(() => (r.load(), () => r.cancel()), [r, n]), r;
}
function op(e = np) {
	let t = L(!1), n = L("");
	return {
		busy: t,
		error: n,
		run: async (r) => {
			if (t.peek()) return !1;
			t.value = !0, n.value = "";
			try {
				return await r(), !0;
			} catch (t) {
				return n.value = rp(t, e), !1;
			} finally {
				t.value = !1;
			}
		}
	};
}
// src/conversation/composer/keys.ts
function sp(e) {
	return e.key === "Enter" && !e.shiftKey && !e.isComposing && e.keyCode !== 229;
}
// src/conversation/composer/typing.ts
var cp = 1e3, lp = 5e3, up = class {
	constructor(e) {
		G(this, "notify", void 0), G(this, "sentAt", -1e3), G(this, "isOn", !1), G(this, "idleTimer", void 0), G(this, "sendTimer", void 0), this.notify = e;
	}
	typed(e) {
		if (!e) return this.stop();
		clearTimeout(this.idleTimer), clearTimeout(this.sendTimer), this.idleTimer = setTimeout(() => this.stop(), lp), this.sendTimer = setTimeout(() => this.send(e), Math.max(0, this.sentAt + cp - performance.now()));
	}
	stop() {
		clearTimeout(this.idleTimer), clearTimeout(this.sendTimer), this.isOn && (this.isOn = !1, this.sentAt = -1e3, this.notify(!1, ""));
	}
	send(e) {
		this.isOn = !0, this.sentAt = performance.now(), this.notify(!0, e);
	}
}, dp = typeof CSS < "u" && CSS.supports?.("field-sizing", "content");
function fp(e) {
	let { draft: t, onSend: n, onTyping: r, onKey: i, before: a, after: o, focus: s } = e, c = M(null), l = M(r);
	l.current = r;
	let u = N(() => new up((e, t) => l.current?.(e, t)), []), d = t.value;
	lt(() => {
		let { current: e } = c;
		e && (e.value !== d && (e.value = d), dp || (e.style.height = "auto", e.style.height = `${e.scrollHeight}px`));
	}, [d]), j(() => (s && !document.activeElement?.closest("[popover]") && c.current?.focus(), () => u.stop()), []);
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
				disabled: e.disabled,
				dir: "auto",
				"aria-label": e.label ?? B("write.label"),
				placeholder: e.hint ?? B("write.hint"),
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
					!i?.(e) && sp(e) && (e.preventDefault(), f());
				}
			}),
			o ?? Z($, {
				type: "submit",
				primary: !0,
				iconLabel: B("write.send"),
				icon: sd,
				class: "send"
			})
		]
	});
}
// src/conversation/composer/draft.ts
var pp = new Map(), mp = new ls("sessionStorage", "holdfast.tab.");
function hp(e, t) {
	let n = e.prefix + t, r = pp.get(n);
	if (r) return r;
	let i = I(mp.get(n) ?? e.get(t) ?? "");
	return cr(() => {
		mp.set(n, i.value), i.value ? e.set(t, i.value) : e.remove(t);
	}), pp.set(n, i), i;
}
// src/conversation/text/links.ts
var gp = String.raw`(?:https?://|www\.)[\p{L}\p{M}\p{N}!#-;=?-_{-~]+`, _p = String.raw`\p{sc=Latin}\d`, em = `[${_p}-]{1,63}`, tm = String.raw`[${_p}][${_p}._%+'-]{0,63}@(?:${em}\.){1,8}\p{sc=Latin}{2,24}`, nm = RegExp(`(${gp})|${tm}`, "giu"), rm = String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}]`, im = new RegExp(String.raw`[a-z\d]/?を|[a-z\d][.,:;!?)]?${rm}`, "iu"), am = 200, om = {
	")": "(",
	"]": "[",
	"}": "{"
};
function sm(e) {
	let t = im.exec(e), n = t ? t.index + t[0].replace(/[^!-~]+$/, "").length : e.length, r = e.search(/[,;|](?:https?:\/\/|www\.)/i);
	r >= 0 && (n = Math.min(n, r));
	let i = [];
	for (let t = 0; t < n; t += 1) {
		let r = e.charAt(t);
		"([{".includes(r) ? i.push({
			bracket: r,
			at: t
		}) : om[r] && i.pop()?.bracket !== om[r] && (n = t);
	}
	for (n = Math.min(n, i[0]?.at ?? n); n > 0 && ".,:;!?'*".includes(e.charAt(n - 1));) --n;
	return e.slice(0, n);
}
function cm(e) {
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
var lm = /(?:[\p{L}\p{M}\p{N}-]{1,63}\.){1,8}\p{L}[\p{L}\p{M}\p{N}-]{1,62}|\d{1,3}(?:\.\d{1,3}){3}/gu, um = /^[^.]+\.(?:pdf|docx?|xlsx?|pptx?|csv|txt|html?|php|json|js|png|jpe?g|gif)$/, dm = (e) => new URL(cm(e) ?? "about:blank").hostname.replace(/^www\./, "");
function fm(e, t) {
	let { protocol: n, pathname: r } = new URL(t), i = n === "mailto:", a = e.normalize("NFKC").replace(/\p{Cf}/gu, "").toLowerCase(), o = r.toLowerCase();
	if (i && a.match(new RegExp(tm, "gu"))?.some((e) => e !== o)) return !0;
	let s = dm(i ? `https://${o.split("@").at(-1)}` : t);
	return !i && pm(a).some((e) => typeof e != "string" && dm(e.href) !== s) ? !0 : ((i ? a.replaceAll(o, " ") : a).replace(/(\.\p{L}{2,24})\/\S*/gu, "$1").match(lm) ?? []).some((e) => !um.test(e) && !`.${s}`.endsWith(`.${dm(`https://${e}`)}`));
}
function pm(e) {
	let t = [], n = 0;
	nm.lastIndex = 0;
	for (let r = 0; r < am; r += 1) {
		let r = nm.exec(e);
		if (!r) break;
		let i = r[1] ? sm(r[1]) : r[0], a = /^www/i.test(r[1] ?? "") && (/\w/.test(e.charAt(r.index - 1)) || !/\..+\../.test(i)) ? null : cm(r[1] ? i : `mailto:${i.replaceAll("%", "%25")}`);
		a && (t.push(e.slice(n, r.index), {
			text: i,
			href: a
		}), n = r.index + i.length, nm.lastIndex = n);
	}
	return [...t, e.slice(n)].filter(Boolean);
}
// src/conversation/text/Text.tsx
var mm = I(null), hm = 8, gm;
async function _m() {
	for (let e = 0; e < hm && !mm.peek(); e += 1) {
		let t = new URL(`assets/markdown.js${e ? `?retry=${Date.now()}` : ""}`, U).href;
		try {
			mm.value = await import(t);
		} catch {
			await so(oo(e));
		}
	}
	gm = void 0;
}
function eh({ href: e, dir: t, children: n }) {
	return Z("a", {
		href: e,
		title: e,
		dir: t,
		target: "_blank",
		rel: "noopener noreferrer nofollow",
		children: n
	});
}
function th({ text: e }) {
	return Z(S, { children: N(() => pm(e), [e]).map((e, t) => typeof e == "string" ? e : Z(eh, {
		href: e.href,
		dir: "ltr",
		children: e.text
	}, t)) });
}
function nh(e, t = !1) {
	if (typeof e == "string") return t ? e : Z(th, { text: e });
	let { tag: n, children: r, value: i } = e, a = n === "a" && !t ? cm(e.href ?? "") : null;
	if (n === "hr") return Z("hr", {});
	if (a && fm(ih(e), a)) {
		let t = Z(eh, {
			href: a,
			dir: "ltr",
			children: a.replace(/^mailto:/, "")
		});
		return [
			ih(e),
			" (",
			t,
			")"
		];
	}
	let o = r.map((e) => nh(e, t || a !== null));
	return a ? Z(eh, {
		href: a,
		children: o
	}) : n === "a" ? t || !e.href || e.href === ih(e) ? o : [o, ` (${e.href})`] : b(n, n === "code" || n === "pre" ? { dir: "ltr" } : { value: i }, o);
}
function rh({ text: e, markdown: t }) {
	let n = t ? mm.value?.parse : void 0;
	return Z("div", {
		class: "text",
		dir: "auto",
		children: N(() => n?.(e)?.map((e) => nh(e)) ?? Z(th, { text: e }), [e, n])
	});
}
var ih = (e) => typeof e == "string" ? e : e.children.map(ih).join("") + ([
	"p",
	"li",
	"pre"
].includes(e.tag) ? " " : ""), ah = (e) => mm.value?.parse(e)?.map(ih).join("").trim() ?? e;
// src/conversation/content/Choices.tsx
function oh({ content: e, given: t, pick: n }) {
	let { type: r, items: i, multiple: a, button: o } = e, s = cf(i, ({ section: e = "" }) => e), c = (e) => s.map(([t, n]) => Z("div", {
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
			t.length && lh(() => n({ picked: t }))(e);
		},
		children: [c((e) => Z("label", {
			class: "reply",
			children: [Z("input", {
				type: "checkbox",
				name: "picked",
				value: e.id
			}), Z(sh, { item: e })]
		}, e.id)), Z($, {
			type: "submit",
			primary: !0,
			children: o || B("write.send")
		})]
	}) : Z("div", {
		class: "rich",
		children: c((e) => Z("button", {
			type: "button",
			class: "reply",
			onClick: lh(() => n({ picked: [e.id ?? ""] })),
			children: [Z(sh, { item: e }), Z(fu, { mirror: !0 })]
		}, e.id))
	}) : Z(S, { children: c((e) => Z(ch, {
		item: e,
		isPicked: !!t?.picked?.includes(e.id ?? "")
	}, e.id)) });
}
var sh = ({ item: { title: e, text: t } }) => Z("span", {
	class: "grow",
	dir: "auto",
	children: [Z("b", { children: e }), t && Z("span", {
		class: "soft",
		children: t
	})]
});
function ch({ item: e, isPicked: t }) {
	return Z("span", {
		class: `reply ${t ? "picked" : ""}`,
		dir: "auto",
		title: e.text,
		children: [t && Z(au, { size: "small" }), e.title]
	});
}
var lh = (e) => ({ currentTarget: t }) => {
	let n = t instanceof Element ? t.closest(".roll") : null;
	e(), n?.focus({ preventScroll: !0 });
};
// src/conversation/content/Links.tsx
function uh({ content: e, pictures: t }) {
	return Z("div", {
		class: "rich",
		children: e.items.map(({ title: n, text: r, image: i, url: a, file: o }, s) => Z("div", {
			class: "slide",
			children: [
				t && Z(mh, { url: i ?? (e.type === "media" ? a : void 0) }),
				a ? Z(ph, {
					url: a,
					title: n || fh(a)
				}) : Z(dh, {
					title: n,
					file: o
				}),
				r && Z("span", {
					class: "soft",
					dir: "auto",
					children: Z(th, { text: r })
				})
			]
		}, s))
	});
}
var dh = ({ title: e, file: t }) => Z("span", {
	class: "row",
	"data-file": t,
	children: [Z(ld, {}), Z("b", {
		dir: "auto",
		children: e
	})]
}), fh = (e) => {
	let t = cm(e);
	return t ? new URL(t).host : e;
};
function ph({ url: e, title: t }) {
	return /^https:\/\//i.test(e) ? Z("a", {
		class: "reply",
		href: e,
		target: "_blank",
		rel: "noopener noreferrer nofollow",
		title: e,
		children: [
			Z(rd, { size: "small" }),
			Z("span", {
				class: "grow",
				dir: "auto",
				children: t
			}),
			Z(fu, { mirror: !0 })
		]
	}) : Z("span", {
		dir: "auto",
		children: t
	});
}
function mh({ url: e }) {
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
var hh = {
	email: "email",
	phone: "tel",
	date: "date"
}, gh = {
	email: "email",
	phone: "tel"
}, _h = ({ at: e = "", minutes: t }) => t ? `${V(e)} – ${V(Date.parse(e) + t * 6e4)}` : V(e), eg = {
	quick_replies: oh,
	list: oh,
	time: function({ content: e, given: t, pick: n }) {
		return Z("div", {
			class: "rich",
			children: cf(e.items, ({ at: e = "" }) => ha(e)).map(([e, r]) => Z("div", {
				class: "picks times",
				role: "group",
				"aria-label": e,
				children: [Z("b", {
					class: "section",
					children: e
				}), r.map((e) => n ? Z("button", {
					type: "button",
					class: "reply",
					title: fa(e.at ?? ""),
					onClick: lh(() => n({ picked: [e.id ?? ""] })),
					children: _h(e)
				}, e.id) : Z(ch, {
					item: { title: _h(e) },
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
					r && Z(mh, { url: a }),
					Z("b", {
						dir: "auto",
						children: e
					}),
					i && Z("span", {
						class: "soft",
						dir: "auto",
						children: Z(th, { text: i })
					}),
					o.map(({ id: e = "", title: r = "", url: i }) => i ? Z(ph, {
						url: i,
						title: r
					}, r) : n ? Z("button", {
						type: "button",
						class: "reply",
						onClick: lh(() => n({ picked: [e] })),
						children: r
					}, e) : Z(ch, {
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
				Object.keys(r).length && lh(() => n({ values: r }))(e);
			},
			children: [r.map(({ id: e = "", title: t, text: n, input: r = "text", required: i = !1, choices: a }) => Z(tf, {
				name: e,
				label: t,
				hint: n ?? (i ? void 0 : B("form.optional")),
				required: i,
				type: hh[r] ?? "text",
				inputMode: r === "number" ? "decimal" : void 0,
				autocomplete: gh[r] ?? "on",
				choices: r === "choice" ? a?.map((e) => ({
					value: e,
					label: e
				})) : void 0,
				emptyLabel: B("form.choose")
			}, e)), Z($, {
				type: "submit",
				primary: !0,
				children: i || B("write.send")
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
	link: uh,
	media: uh
};
function tg({ content: e, given: t, pick: n, pictures: r = !1 }) {
	let i = eg[e.type];
	return i ? Z(i, {
		content: e,
		given: t,
		pick: n,
		pictures: r
	}) : null;
}
function ng({ event: e, model: t, customer: n }) {
	let { content: r, seq: i } = e;
	if (!r) return null;
	let a = t.outbox.value.find(({ frame: e, state: t }) => e.answer?.to === i && t !== "refused"), o = t.answers.value.get(i) ?? a?.frame.answer;
	if (!n) return Z(tg, {
		content: r,
		given: o
	});
	let s = n === "over" || !!o || r.type === "quick_replies" && t.hasSentSince(i);
	return s && ![
		"cards",
		"link",
		"media"
	].includes(r.type) ? null : Z(tg, {
		content: r,
		given: o,
		pick: s ? void 0 : (e) => n(af(r, e), {
			to: i,
			...e
		}),
		pictures: !0
	});
}
// src/conversation/events.ts
function rg(e) {
	return e.type === "message" ? e.text : e.type === "notice" && e.kind === "file" ? e.name : null;
}
function ig(e) {
	let t = new Map(e.map((e) => [e.seq, e]));
	for (let n of e) n.type === "message_deleted" && (t.delete(n.seq), t.set(n.of, {
		...n,
		seq: n.of,
		at: t.get(n.of)?.at ?? n.at
	}));
	return [...t.values()].sort((e, t) => e.seq - t.seq);
}
var ag = {
	url: !0,
	custom: !0,
	file: !0,
	nick: !1,
	read: !1
}, og = ({ kind: e }) => ag[e] ?? !0;
// src/conversation/files/Attach.tsx
function sg({ model: e, audience: t = "all", low: n = !1 }) {
	let { files: r } = e, i = M(null), a = !!r?.limits.value?.allowed, o = M(t);
	return o.current = t, j(() => void r?.loadLimits(), [r]), j(() => {
		let e = i.current?.closest("section");
		if (r && e && a) return lg(e, (e) => r.add(e, o.current));
	}, [r, a]), !r || !a ? null : Z(S, { children: [Z("input", {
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
		iconLabel: B("file.send"),
		icon: mu,
		onClick: () => i.current?.click()
	})] });
}
var cg = (e) => [...e?.files ?? []];
function lg(e, t) {
	let n = new AbortController(), r = (t, r) => e.addEventListener(t, r, { signal: n.signal }), i = (t) => e.classList.toggle("drops", t);
	return r("paste", (e) => {
		let n = cg(e.clipboardData);
		n.length && !e.clipboardData?.types.includes("text/plain") && (e.preventDefault(), t(n));
	}), r("dragover", (e) => {
		e.dataTransfer?.types.includes("Files") && (e.preventDefault(), i(!0));
	}), r("dragleave", (t) => {
		e.contains(t.relatedTarget) || i(!1);
	}), r("drop", (e) => {
		i(!1);
		let n = cg(e.dataTransfer);
		n.length && (e.preventDefault(), t(n));
	}), () => {
		i(!1), n.abort();
	};
}
// src/conversation/files/Uploads.tsx
var ug = [
	410,
	413,
	415,
	422
];
function dg({ model: e }) {
	let { files: t } = e;
	return t?.uploads.value.length ? Z("div", {
		class: "pending files",
		role: "group",
		"aria-label": B("file.pending"),
		children: t.uploads.value.map((t) => Z(fg, {
			upload: t,
			model: e
		}, t.id))
	}) : null;
}
function fg({ upload: { id: e, file: t, sent: n, audience: r, error: i }, model: a }) {
	let o = R(t.name), s = () => a.files?.cancel(e);
	return Z("div", {
		class: `message mine last ${i ? "refused" : "sending"} ${r === "all" ? "" : "hushed"}`,
		children: [Z("div", {
			class: "what file",
			children: [
				Z(ld, { size: "large" }),
				Z("span", {
					class: "cut grow",
					dir: "auto",
					children: t.name
				}),
				!i && Z($, {
					bare: !0,
					small: !0,
					class: "drop",
					iconLabel: B("file.cancel", { file: o }),
					icon: ad,
					onClick: s
				}),
				!i && Z("progress", {
					max: t.size || 1,
					value: n,
					"aria-label": B("file.progress", { file: o })
				})
			]
		}), i ? Z("div", {
			class: "why",
			role: "alert",
			children: [
				Z("p", { children: sa(i) }),
				!ug.includes(i.status ?? 0) && Z($, {
					onClick: () => a.files?.retry(e),
					children: B("file.again")
				}),
				Z($, {
					bare: !0,
					onClick: s,
					children: B("talk.throwAway")
				})
			]
		}) : Z("span", {
			class: "at",
			children: t.size > 0 && B("file.sent", {
				sent: aa(n),
				all: aa(t.size)
			})
		})]
	});
}
// src/conversation/files/files.ts
var pg = 4, mg = 24e4, hg = mo, gg = class {
	constructor(e, t, n = "") {
		G(this, "uploads", I([])), G(this, "limits", I(null)), G(this, "through", void 0), G(this, "session", void 0), G(this, "token", void 0), G(this, "links", new Map()), G(this, "current", null), G(this, "isBusy", !1), this.through = n, this.session = e, this.token = t;
	}
	async loadLimits() {
		if (this.limits.value) return;
		let e = {
			token: this.token(),
			path: { session: this.session }
		};
		this.limits.value = await hg("GET /v1/sessions/{session}/files", e).catch(() => null);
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
		let r = hg("GET /v1/sessions/{session}/files/{seq}", {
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
			until: Date.now() + mg
		}), r;
	}
	remove(e) {
		return hg("DELETE /v1/sessions/{session}/files/{seq}", {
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
				let n = await this.post(t), r = n?.code === "no_file_store" || e >= pg && !!n?.status;
				n && fo(n.status ?? 0) && !r ? (this.update(t.id, (e) => ({
					...e,
					sent: 0
				})), await so(Math.max(n.retry_ms ?? 0, oo(e))), e += 1) : (e = 0, n ? this.update(t.id, (e) => ({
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
					..._g(t),
					status: e
				});
			}, this.current = {
				id: e,
				request: a
			}, a.send(t);
		});
	}
};
function _g(e) {
	try {
		return JSON.parse(e);
	} catch {
		return {};
	}
}
// src/conversation/model.ts
var e_ = 30, t_ = 8e3, n_ = 9e5, r_ = class {
	constructor(e) {
		G(this, "session", void 0), G(this, "thread", void 0), G(this, "events", I([])), G(this, "parties", I(new Map())), G(this, "outbox", I([])), G(this, "typists", I(new Map())), G(this, "answers", I(new Map())), G(this, "originals", I(new Map())), G(this, "read", I(0)), G(this, "files", void 0), G(this, "options", void 0), G(this, "mine", new Set()), G(this, "eventList", []), G(this, "partyMap", new Map()), G(this, "answerMap", new Map()), G(this, "readUpTo", 0), G(this, "flushedAt", -30), G(this, "flushTimer", void 0), G(this, "typingTimers", new Map()), G(this, "originalTimers", new Map()), G(this, "markedRead", 0);
		let { session: t, store: n, transmit: r, reconnect: i, probe: a } = e;
		this.options = e, this.session = t, this.files = e.token ? new gg(t, e.token, e.through) : null, this.thread = new os({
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
		return e.original && this.showOriginal(e.original), e.typing ? (this.setTyping(e.typing), !0) : e.original !== void 0 || ss(this.thread, e);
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
		}), t_))), (r.size || this.typists.value.size) && (this.typists.value = r);
	}
	showOriginal(e) {
		let { seq: t, until: n } = e, r = Math.min(Date.parse(n) - Date.now(), n_);
		r > 0 && (clearTimeout(this.originalTimers.get(t)), this.originals.value = new Map(this.originals.value).set(t, e), this.originalTimers.set(t, setTimeout(() => {
			let e = new Map(this.originals.value);
			e.delete(t), this.originals.value = e;
		}, r)));
	}
	markRead() {
		let e = this.eventList.findLast((e) => rg(e) !== null && e.by !== void 0 && !this.mine.has(e.by));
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
		e.type === "joined" && this.addParty(e.party), e.type === "notice" && this.applyNotice(e), rg(e) !== null && e.by !== void 0 && this.setTyping({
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
		e >= e_ ? this.flush() : this.flushTimer = setTimeout(() => this.flush(), e_ - e);
	}
	flush() {
		clearTimeout(this.flushTimer), this.flushTimer = void 0, this.flushedAt = performance.now(), on(() => {
			this.parties.value = this.partyMap, this.read.value = this.readUpTo, this.answers.value = this.answerMap, (this.events.value.length !== this.eventList.length || this.eventList.length === 0) && (this.events.value = [...this.eventList]), this.outbox.value = this.thread.outbox.map((e) => ({ ...e }));
		});
	}
};
// src/conversation/Pending.tsx
function i_({ model: e, onEdit: t, explain: n = sa, describeWrite: r = () => "", actions: i, id: a }) {
	let o = e.outbox.value.filter(({ frame: e, state: t }) => e.op === "send" || t === "refused" && e.kind !== "read");
	return Z("div", {
		class: "pending",
		id: a,
		role: "group",
		"aria-label": B("talk.pending"),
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
							children: Z(th, { text: a.frame.content ? sf(o, a.frame.content) : o })
						})
					}),
					s ? Z(a_, {
						entry: a,
						reason: n(a.refusal ?? {}, a),
						model: e,
						onEdit: t
					}) : Z("span", {
						class: "at state",
						children: [Z(uu, { size: "small" }), B("talk.sending")]
					}),
					i?.(a)
				]
			}, a.frame.id);
		})
	});
}
function a_({ entry: e, reason: t, model: n, onEdit: r }) {
	return Z("div", {
		class: "why",
		role: "alert",
		children: [
			Z("p", { children: t }),
			e.frame.text !== void 0 && Z($, {
				class: "take-back",
				onClick: () => r(n.withdraw(e), e),
				children: B("talk.takeBack")
			}),
			Z($, {
				bare: !0,
				class: "throw-away",
				onClick: () => n.withdraw(e),
				children: B("talk.throwAway")
			})
		]
	});
}
// src/conversation/timeline/describe.ts
var o_ = {
	empty: "talk.endedEmpty",
	longest_wait: "talk.endedWait",
	idle: "talk.endedIdle"
};
function s_(e) {
	return R(e?.nick || B("talk.someone"));
}
var c_ = (e, t) => {
	let n = (e, n) => {
		let r = t.party(n);
		return t.isMine(n) || !r || r.role === "flow" ? null : B(e, { name: s_(r) });
	};
	switch (e.type) {
		case "joined": return n("talk.joined", e.party.party);
		case "left": return e.reason === "closed" ? null : n("talk.left", e.party);
		case "away": return n("talk.away", e.party);
		case "back": return n("talk.back", e.party);
		case "message_deleted": return B("talk.retracted");
		case "closed": return B(o_[e.why] ?? "talk.ended");
		case "notice": return e.kind === "nick" ? B("talk.renamed", { name: R(e.nick) }) : e.kind === "file" ? B("talk.file", {
			name: s_(t.party(e.by)),
			file: R(e.name)
		}) : (e.kind, null);
		default: return e.type, null;
	}
};
// src/conversation/TypingIndicator.tsx
function l_({ model: e }) {
	return Z("div", {
		class: "writing",
		children: [...e.typists.value].map(([t, n]) => {
			let r = e.parties.value.get(t);
			return Z("div", {
				class: "message theirs last",
				children: [Z(nf, {
					name: r?.nick ?? "",
					highlighted: r?.role !== "customer"
				}), Z("div", {
					class: "what",
					children: [Z("span", {
						class: "unseen",
						children: B("talk.typing", { name: s_(r) })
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
function u_({ label: e, by: t, model: n }) {
	return e ? Z("p", {
		class: "author",
		children: e
	}) : Z("span", {
		class: "unseen",
		children: [n.isMine(t) ? B("talk.you") : s_(n.parties.value.get(t ?? 0)), ": "]
	});
}
// src/conversation/files/SharedFile.tsx
var d_ = [
	"image/png",
	"image/jpeg",
	"image/gif",
	"image/webp"
];
function f_({ event: e, model: t, isGone: n, whisper: r, author: i, isStaff: a, children: o }) {
	let { name: s, bytes: c, mime: l, seq: u, by: d, at: f } = e, p = t.isMine(d), m = L(!1), h = () => t.files?.link(u, !0).then(({ url: e }) => {
		m.value = !1, location.assign(`${e}?download=1`);
	}, () => m.value = !0), g = d_.includes(l) && !!t.files && !m.value;
	return Z("div", {
		class: `message shared last ${r ? "whisper" : p ? "mine" : `theirs ${t.party(d)?.role ?? ""}`}`,
		"data-seq": u,
		"data-id": e.id,
		children: [
			r && Z(ou, {}),
			!r && !p && Z(nf, {
				name: t.party(d)?.nick ?? "",
				highlighted: !0
			}),
			Z("div", {
				class: `what ${g && !n ? "picture" : "file"}`,
				children: [
					r ? Z("b", { children: r }) : Z(u_, {
						label: i,
						by: d,
						model: t
					}),
					n ? Z("p", {
						class: "soft",
						children: B("file.gone", { file: R(s) })
					}) : g ? Z(p_, {
						seq: u,
						name: s,
						model: t,
						onError: () => m.value = !0
					}) : Z("button", {
						type: "button",
						class: "open",
						onClick: h,
						disabled: !t.files,
						children: [
							Z(ld, { size: "large" }),
							Z("span", {
								class: "cut",
								dir: "auto",
								children: s
							}),
							Z("span", {
								class: "soft",
								children: aa(c)
							}),
							t.files && Z(id, {}),
							t.files && Z("span", {
								class: "unseen",
								children: B("file.save")
							})
						]
					}),
					o,
					m.value && !n && Z("p", {
						class: "trouble",
						children: B("file.trouble")
					})
				]
			}),
			Z("span", {
				class: "at",
				children: [!n && t.files?.through === "" && (p || a) && Z(m_, {
					seq: u,
					name: s,
					model: t
				}), Z("time", {
					dateTime: f,
					title: fa(f),
					children: V(f)
				})]
			})
		]
	});
}
function p_({ seq: e, name: t, model: n, onError: r }) {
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
	return Z("a", {
		href: i.value || void 0,
		target: "_blank",
		rel: "noopener noreferrer",
		onClick: s,
		onAuxClick: s,
		onPointerEnter: c,
		onFocus: c,
		"aria-label": B("file.open", { file: R(t) }),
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
function m_({ seq: e, name: t, model: n }) {
	let r = L(!1), i = () => {
		r.value && n.files?.remove(e).catch(() => r.value = !1), r.value = !0;
	};
	return r.value ? Z($, {
		small: !0,
		class: "remove",
		onClick: i,
		onBlur: () => r.value = !1,
		children: B("file.sure")
	}) : Z($, {
		bare: !0,
		small: !0,
		class: "remove",
		iconLabel: B("file.remove", { file: R(t) }),
		icon: ad,
		onClick: i
	});
}
// src/conversation/timeline/Day.tsx
var h_ = I(Date.now());
setInterval(() => {
	new Date().getDate() !== new Date(h_.value).getDate() && (h_.value = Date.now());
}, 3e4);
function g_({ at: e }) {
	return Z("p", {
		class: "day",
		children: ha(e, h_.value)
	});
}
// src/conversation/timeline/Message.tsx
function __({ event: e, model: t, original: n, shown: r = e.text }) {
	let i = n && t.originals.value.get(e.seq), a = t.party(e.by)?.role, o = e.by === void 0 || a !== void 0 && a !== "customer";
	return Z(S, { children: [Z(rh, {
		text: i ? i.text : r,
		markdown: o
	}), i && Z("p", {
		class: "original",
		children: n(i.until)
	})] });
}
var e1 = ({ at: e }) => Z("time", {
	dateTime: e,
	title: fa(e),
	children: V(e)
});
function t1({ row: e, model: t, customer: n, whisper: r, author: i, original: a }) {
	let { event: o, mine: s, last: c } = e;
	if (r !== null) return Z(r1, {
		event: o,
		to: r,
		model: t,
		original: a
	});
	let l = t.parties.value.get(o.by ?? 0), u = o.type === "message" ? o.content : void 0, d = o.type === "message" && Z(ng, {
		event: o,
		model: t,
		customer: n
	}), f = !l || l.role === "bot" || l.role === "flow";
	return Z("div", {
		class: `message ${s ? "mine" : `theirs ${!l || l.role === "flow" ? "system" : l.role}`} ${c ? "last" : ""}`,
		"data-seq": o.seq,
		"data-id": o.id,
		children: [
			!s && (c ? Z(nf, {
				name: l?.nick ?? "",
				highlighted: !f,
				...f ? { icon: cd } : {}
			}) : Z("span", { class: "face none" })),
			Z("div", {
				class: "what",
				children: [
					Z(u_, {
						label: i,
						by: o.by,
						model: t
					}),
					Z(__, {
						event: o,
						model: t,
						original: a,
						shown: u ? sf(o.text, u) : o.text
					}),
					!n && d
				]
			}),
			n && d,
			Z("span", {
				class: "at",
				children: [s && Z(n1, {
					seq: o.seq,
					model: t
				}), Z(e1, { at: o.at })]
			})
		]
	});
}
function n1({ seq: e, model: t }) {
	let n = t.read.value >= e;
	return Z(S, { children: [Z(n ? lu : au, { size: "small" }), Z("span", {
		class: "mark",
		children: B(n ? "talk.read" : "talk.sent")
	})] });
}
function r1({ event: e, to: t, ...n }) {
	return Z("div", {
		class: `message whisper ${e.type}`,
		"data-seq": e.seq,
		"data-id": e.id,
		children: [
			Z(ou, {}),
			Z("div", {
				class: "what",
				children: [Z("b", { children: t }), Z(__, {
					event: e,
					...n
				})]
			}),
			Z("span", {
				class: "at",
				children: Z(e1, { at: e.at })
			})
		]
	});
}
function i1({ event: e, model: t }) {
	let { url: n } = e;
	return Z("p", {
		class: "event",
		"data-seq": e.seq,
		children: [
			B("talk.shared", { name: t.isMine(e.by) ? B("talk.you") : s_(t.parties.value.get(e.by ?? 0)) }),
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
var a1 = (e) => `e${e.seq}`;
function o1(e, { model: t, describe: n, unread: r }) {
	let i = [], a = new Set(e.flatMap((e) => e.type === "file_gone" ? [e.of] : [])), o;
	for (let s of e) {
		let e = s1(s, t, n, a);
		e && (o && pa(o.at, s.at) === 0 || i.push({
			kind: "day",
			key: `d${s.seq}`,
			at: s.at
		}), r !== void 0 && s.seq >= r && (o?.seq ?? 0) < r && i.push({
			kind: "new",
			key: "new"
		}), c1(i.at(-1), e), i.push(e), o = s);
	}
	return i;
}
function s1(e, t, n, r) {
	if (e.type === "message" || e.type === "note") return {
		kind: "message",
		key: a1(e),
		event: e,
		mine: t.isMine(e.by),
		last: !0
	};
	if (e.type === "notice" && e.kind === "url") return {
		kind: "link",
		key: a1(e),
		event: e
	};
	if (e.type === "notice" && e.kind === "file" && e.here) return {
		kind: "file",
		key: a1(e),
		event: e,
		isGone: r.has(e.seq)
	};
	let i = n(e);
	return i === null ? null : {
		kind: "line",
		key: a1(e),
		event: e,
		text: i
	};
}
function c1(e, t) {
	if (e?.kind !== "message" || t.kind !== "message") return;
	let n = e.event.by === t.event.by && e.event.audience === t.event.audience, r = Date.parse(t.event.at) - Date.parse(e.event.at) < 6e4;
	n && r && (e.last = !1);
}
// src/conversation/timeline/Timeline.tsx
var l1 = 120, u1 = 80;
function d1({ model: e, events: t = e.events, Row: n = f1, describe: r = c_, whisper: i, author: a, original: o, customer: s, unread: c, id: l, children: u }) {
	let d = M(null), f = M(!0), p = M(0), m = M(0), h = L(l1), g = !!s, _ = N(() => rr(() => (e.parties.value, o1(g ? ig(t.value) : t.value, {
		model: e,
		describe: (t) => r(t, e),
		unread: c
	}))), [
		e,
		t,
		r,
		c,
		g
	]), v = N(() => rr(() => e.outbox.value.findLast(({ frame: e }) => e.op === "send")?.n), [e]).value, y = _.value.slice(-h.value), b = y.length < _.value.length, x = () => {
		let { current: e } = d;
		e && f.current && (e.scrollTop = e.scrollHeight);
	}, S = () => {
		let { current: e } = d;
		e && b && (m.current = e.scrollHeight - e.scrollTop, h.value += l1);
	};
	return lt(() => {
		d.current && m.current && (d.current.scrollTop = d.current.scrollHeight - m.current), m.current = 0;
	}, [h.value]), lt(() => {
		v && (f.current = !0);
	}, [v]), lt(x), lt(() => void (mm.peek() ? Promise.resolve() : gm ??= _m()), []), j(() => {
		let { current: e } = d;
		if (!e) return;
		let t = new ResizeObserver(x);
		t.observe(e);
		for (let n of e.children) t.observe(n);
		return () => t.disconnect();
	}, []), Z("section", {
		class: "roll",
		ref: d,
		onScroll: () => {
			let { current: e } = d;
			if (!e) return;
			let t = e.scrollTop < p.current;
			p.current = e.scrollTop;
			let n = e.scrollHeight - e.scrollTop - e.clientHeight < u1;
			f.current = n || f.current && !t, e.scrollTop < u1 ? S() : f.current && h.value > l1 && (h.value = l1);
		},
		tabIndex: 0,
		role: "group",
		"aria-label": B("talk.messages"),
		children: Z("div", {
			class: a ? "flow authored" : "flow",
			children: [
				b && Z("button", {
					type: "button",
					class: "button bare earlier",
					onClick: S,
					children: B("talk.earlier")
				}),
				Z("div", {
					class: "log",
					id: l,
					role: "log",
					"aria-label": B("talk.messages"),
					"aria-relevant": "additions",
					children: y.map((t) => Z(n, {
						row: t,
						model: e,
						whisper: i,
						author: a,
						original: o,
						customer: s
					}, t.key))
				}),
				u
			]
		})
	});
}
function f1({ row: e, model: t, whisper: n, author: r, original: i, customer: a }) {
	switch (e.kind) {
		case "day": return Z(g_, { at: e.at });
		case "new": return Z("p", {
			class: "fresh",
			children: B("talk.new")
		});
		case "line": return Z("p", {
			class: `event ${e.event.type}`,
			"data-seq": e.event.seq,
			children: e.text
		});
		case "link": return Z(i1, {
			event: e.event,
			model: t
		});
		case "file": return Z(f_, {
			event: e.event,
			isGone: e.isGone,
			model: t,
			isStaff: !!n,
			author: r?.(e.event, t),
			whisper: n?.(e, t) ?? null
		});
		case "message": return Z(t1, {
			row: e,
			model: t,
			customer: a,
			whisper: n?.(e, t) ?? null,
			author: r?.(e.event, t),
			original: i
		});
	}
}
// src/conversation/staff.ts
var p1 = (e, t) => {
	switch (e.type) {
		case "queued": return H("event.queued", { queue: e.queue });
		case "offered": return H("event.offered", { agent: e.agent });
		case "assigned": return H("event.assigned", { agent: e.agent });
		case "concluded": return H("event.concluded", { agent: e.agent });
		case "transferred": return H("event.transferred", { to: Object.values(e.to).join() });
		case "disposition": return H("event.disposition", { code: e.code });
		case "data": return H("event.data", { data: m1(e.set) });
		case "idle_alert": return H("event.idle");
		case "stopped": return H("event.stopped");
		default: return e.type, c_(e, t);
	}
}, m1 = (e = {}) => Object.entries(e).map(([e, t]) => `${e} = ${R(String(t))}`).join(", "), h1 = (e) => H("talk.original", { time: V(e) });
function g1(e, t) {
	let n = t.party(e.by), r = e.by_staff ?? e.by_integration, i = !n && r ? R(r) : s_(n);
	return e.type === "note" ? n || r ? H("event.noteFrom", { name: i }) : H("event.note") : typeof e.audience == "object" ? H("event.toOne", {
		name: i,
		only: s_(t.party(e.audience.only))
	}) : e.audience === "staff" ? H("event.toColleagues", { name: i }) : e.audience === "supervisors" ? H("event.toSupervisors", { name: i }) : null;
}
// src/staff/describeCenter.ts
function _1(e, t) {
	switch (e.type) {
		case "identified": return s0(e, t);
		case "consult_requested": {
			let n = n0(e, t), r = H(`event.invited.${e.mode}`, {
				from: n,
				to: t0(e.target)
			});
			return e.note ? `${r}: ${R(e.note)}` : r;
		}
		case "consult_offered":
		case "consult_offer_ended": return null;
		case "consult_accepted": return i0(e, t)?.mode === "consult" ? H("event.consultBegan", { name: X(e.agent) }) : null;
		case "consult_ended": return l0(e, t);
		case "parked": {
			let t = H(e.on_due === "close" ? "event.parkedToClose" : "event.parked", { due: fa(e.due) });
			return e.workbin ? `${t} (${nl(e.workbin)})` : t;
		}
		case "unparked": return e.why === "pull" ? null : H(e.why === "message" || e.why === "due" ? `event.unparked.${e.why}` : "event.unparked");
		case "tags_changed": {
			let t = [...e.added.map((e) => `+${gc(e)}`), ...e.removed.map((e) => `−${gc(e)}`)];
			return H(e.of === "contact" ? "event.contactTags" : "event.tags", { changes: t.join(", ") });
		}
		case "reply_deadline_missed": return H(e.kind === "next_reply" ? "event.missedNextReply" : "event.missedFirstReply");
		default: return e.type, e0(e, t);
	}
}
function e0(e, t) {
	if (e.type === "assigned" && e.via) return H(e.via === "warm" ? "event.warmTransfer" : "event.taken", { name: X(e.agent) });
	if (e.type === "concluded" && (e.why === "parked" || e.why === "transferred" && a0(e, t)) || e.type === "joined" && o0(e.party, t) || e.type === "left" && o0(t.party(e.party), t)) return null;
}
var t0 = (e) => R("agent" in e ? X(e.agent) : cc(e.queue));
function n0({ by: e, by_staff: t, by_integration: n }, r) {
	return R(r.party(e)?.nick || (t ? X(t) : n) || H("role.system"));
}
function r0(e, t, n) {
	return e.events.peek().findLast((e) => e.type === t && n(e));
}
var i0 = ({ consult: e }, t) => r0(t, "consult_requested", ({ seq: t }) => t === e), a0 = ({ seq: e }, t) => r0(t, "assigned", (t) => t.seq === e + 1)?.via !== void 0, o0 = (e, t) => e?.audience === "staff" && r0(t, "consult_accepted", ({ agent: t }) => t === e.agent) !== void 0;
function s0(e, t) {
	let n = r0(t, "identified", ({ seq: t }) => t < e.seq);
	return n ? n.contact_id === e.contact_id ? null : H("event.relinked") : H(e.verified ? "event.identifiedVerified" : "event.identified");
}
var c0 = {
	declined: "event.invitationDeclined",
	timed_out: "event.invitationTimedOut",
	unavailable: "event.invitationUnavailable"
};
function l0(e, t) {
	let n = i0(e, t);
	if (!n || e.why === "assigned" || e.why === "replaced") return null;
	let r = r0(t, "consult_accepted", ({ consult: t }) => t === e.consult);
	return r ? n.mode === "consult" ? H("event.consultEnded", { name: X(r.agent) }) : null : H(c0[e.why] ?? "event.invitationCancelled", { name: t0(n.target) });
}
// src/staff/describe.ts
var u0 = ({ events: e }) => e.peek().find((e) => e.type === "created")?.service ?? "";
function d0(e, t) {
	switch (e.type) {
		case "queued": return {
			...e,
			queue: cc(e.queue)
		};
		case "offered":
		case "assigned":
		case "concluded": return {
			...e,
			agent: X(e.agent)
		};
		case "transferred": {
			let { to: n } = e;
			return "step" in n ? {
				...e,
				to: { step: hc(n.step, u0(t)) }
			} : {
				...e,
				to: "agent" in n ? { agent: X(n.agent) } : { queue: cc(n.queue) }
			};
		}
		case "disposition": return {
			...e,
			code: uc(e.code)
		};
		default: return e;
	}
}
var f0 = ["offered", "assigned"], p0 = (e, t) => {
	let n = _1(e, t);
	return n === void 0 ? f0.includes(e.type) ? null : p1(d0(e, t), t) : n;
};
function m0({ by: e, by_staff: t, by_integration: n }, r) {
	let i = r.parties.value.get(e ?? 0), a = i?.role ?? (t ? "agent" : n ? "integration" : "flow"), o = i?.nick || (t ? X(t) : n);
	return [a !== "flow" && (a !== "customer" || o !== "Customer") && o && R(o), H(`role.${a}`)].filter(Boolean).join(" · ");
}
// src/staff/parts/Menu.tsx
var h0 = 4, g0 = 8;
function _0({ label: e, icon: t, worded: n, form: r, id: i, class: a, children: o }) {
	let s = ft(), c = i ?? `menu-${s}`, l = M(null), u = (e) => {
		let t = l.current?.getBoundingClientRect();
		if (!t) return;
		let { offsetWidth: n, offsetHeight: r } = e, i = getComputedStyle(e).direction === "rtl" ? t.right - n : t.left, a = t.bottom + h0;
		e.style.left = `${Math.max(g0, Math.min(i, innerWidth - n - g0))}px`, e.style.top = `${a + r > innerHeight - g0 ? Math.max(g0, t.top - h0 - r) : a}px`;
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
			t.matches(":popover-open") && (u(t), ev(t));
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
function ev(e) {
	e.contains(document.activeElement) || e.querySelector("[autofocus], input, button")?.focus();
}
var tv = (e) => {
	let t = document.getElementById(e);
	t?.togglePopover() && ev(t);
}, nv = {
	ı: "i",
	ß: "ss",
	ø: "o",
	ł: "l",
	đ: "d",
	æ: "ae",
	œ: "oe",
	ς: "σ"
}, rv = (e) => e.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase().replace(/[ıßøłđæœς]/g, (e) => nv[e] ?? e).trim(), iv = 50;
function av(e, t) {
	let n = rv(t).split(/\s+/), r = e.filter(({ label: e, hint: t = "", value: r }) => {
		let i = rv(`${e} ${t} ${r}`);
		return n.every((e) => i.includes(e));
	}), [i = ""] = n, a = rv(t), o = ({ label: e }) => rv(e) === a ? 0 : 1, s = ({ label: e }) => +!rv(e).startsWith(i);
	return r.sort((e, t) => o(e) - o(t) || (e.group === t.group ? s(e) - s(t) : 0));
}
var ov = (e, t) => e.find(({ value: e }) => e === t) ?? e.find(({ value: e, label: n }) => [e, n].some((e) => rv(e) === rv(t)));
function sv({ name: e, label: t, choices: n, text: r, onText: i, hint: a, trouble: o }) {
	let s = ft(), c = M(null), l = M(null), u = L(!1), d = L(0), f = L(!1), p = !f.value && ov(n, r) !== void 0, m = av(n, p ? "" : r).slice(0, iv), h = (e) => {
		u.value = e && n.length > 0, d.value = Math.max(0, p ? m.findIndex(({ label: e }) => e === r) : 0);
	}, g = (e) => e === r ? m[d.value] : av(n, e)[0], _ = (e) => {
		e && i(e.label), f.value = !1, u.value = !1;
	};
	return lt(() => {
		c.current && c.current.value !== r && (c.current.value = r);
	}, [r]), lt(() => {
		let { current: e } = l, { current: t } = c;
		if (!e || !t || (e.togglePopover(u.value), !u.value)) return;
		let n = t.getBoundingClientRect(), r = n.bottom + e.offsetHeight + 8 < innerHeight;
		Object.assign(e.style, {
			left: `${n.left}px`,
			width: `${n.width}px`,
			top: `${r ? n.bottom + 4 : Math.max(8, n.top - e.offsetHeight - 4)}px`
		}), e.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" });
	}), Z("div", {
		class: "labelled choose",
		children: [
			Z("label", {
				class: "label",
				for: s,
				children: t
			}),
			Z("input", {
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
			Z("div", {
				id: `${s}-list`,
				ref: l,
				popover: "manual",
				role: "listbox",
				"aria-label": t,
				class: "menu choices",
				children: [m.map((e, t) => Z("div", {
					id: `${s}-${t}`,
					role: "option",
					tabIndex: -1,
					"aria-selected": t === d.value,
					"data-value": e.value,
					onPointerDown: (e) => e.preventDefault(),
					onClick: () => _(e),
					children: [Z("span", {
						class: "cut",
						dir: "auto",
						children: e.label
					}), Z("span", {
						class: "soft small-text cut",
						children: e.hint ?? e.group
					})]
				}, e.value + e.group)), m.length === 0 && Z("div", {
					tabIndex: -1,
					class: "soft",
					role: "option",
					"aria-selected": "false",
					"aria-disabled": "true",
					children: H("choose.none")
				})]
			}),
			o && Z("p", {
				class: "trouble",
				id: `${s}-trouble`,
				role: "alert",
				children: o
			})
		]
	});
}
// src/staff/parts/Tags.tsx
var cv = 12;
function lv({ label: e, addLabel: t, tags: n, available: r, onChange: i, id: a }) {
	let o = L(""), s = r.filter((e) => !n.includes(e)).map((e) => ({
		value: e,
		label: gc(e)
	})), c = i && s.length > 0;
	if (n.length === 0 && !c) return null;
	let l = av(s, o.value).slice(0, cv), u = (e, t) => {
		e && (t.closest("[popover]")?.hidePopover(), o.value = "", i?.({ add: [e] }));
	};
	return Z("div", {
		class: "tags",
		role: "group",
		"aria-label": e,
		children: [n.map((e) => Z("span", {
			class: "chip",
			children: [gc(e), i && Z("button", {
				type: "button",
				"aria-label": H("tags.remove", { tag: gc(e) }),
				onClick: () => i({ remove: [e] }),
				children: Z(ad, { size: "small" })
			})]
		}, e)), c && Z(_0, {
			...a ? { id: a } : {},
			label: t,
			icon: fd,
			worded: !0,
			children: [
				Z("input", {
					class: "field",
					"aria-label": H("tags.find"),
					placeholder: H("tags.find"),
					value: o.value,
					onInput: ({ currentTarget: e }) => o.value = e.value,
					onKeyDown: (e) => {
						e.key !== "Enter" || e.isComposing || (e.preventDefault(), u(av(s, e.currentTarget.value)[0]?.value, e.currentTarget));
					}
				}),
				l.map(({ value: e, label: t }) => Z($, {
					bare: !0,
					small: !0,
					onClick: ({ currentTarget: t }) => u(e, t),
					children: t
				}, e)),
				l.length === 0 && Z("p", {
					class: "soft",
					children: H("choose.none")
				})
			]
		})]
	});
}
// src/staff/Frame.tsx
var uv = [
	{
		page: "",
		icon: sl,
		word: "page.desk"
	},
	{
		page: "watch",
		icon: cl,
		word: "page.watch",
		isShown: () => fs.value
	},
	{
		page: "history",
		icon: ll,
		word: "page.history"
	},
	{
		page: "responses",
		icon: pu,
		word: "page.responses",
		isShown: () => fs.value || ps.value
	}
], dv = (e) => new URL(e || ".", U).href, fv = "holdfast-desk", pv = "holdfast-beside", mv = (e, t) => ({
	href: `${dv(t)}${t === "" ? "#" : ""}`,
	target: e === t ? void 0 : e === "" ? pv : t === "" ? fv : void 0
});
function hv({ page: e, socket: t, status: n, onKeys: r, class: i, children: a }) {
	return j(() => pf(() => t.lastReceivedAt), [t]), j(() => {
		e === "" && (window.name = fv);
	}, [e]), Z("div", {
		class: `staff ${i ?? ""}`,
		children: [
			Z("nav", {
				class: "rail",
				"aria-label": H("page.all"),
				children: [
					Z(ol, { class: "mark" }),
					uv.filter(({ isShown: e }) => e?.() ?? !0).map(({ page: t, icon: n, word: r }) => Z("a", {
						...mv(e, t),
						"aria-current": t === e ? "page" : void 0,
						children: [Z(n, { size: "large" }), Z("span", { children: H(r) })]
					}, t)),
					Z(_v, {})
				]
			}),
			a,
			Z("footer", {
				class: `status ${df.value ? "" : "lost"}`,
				children: [
					n,
					Z("span", { class: "grow" }),
					r && Z("button", {
						type: "button",
						class: "keys",
						onClick: r,
						children: [
							H("status.keys"),
							" ",
							Z("kbd", { children: "?" })
						]
					}),
					Z(gv, { state: t.state.value })
				]
			})
		]
	});
}
function gv({ state: e }) {
	let t = da(ff.value);
	return Z(S, { children: [Z("span", {
		id: "line",
		"data-state": e,
		class: "row as-of",
		children: [Z("span", { class: `dot ${df.value ? "on" : ""}` }), H(df.value ? "status.current" : "status.lost", { time: t })]
	}), Z("span", {
		class: "unseen",
		role: "status",
		children: df.value ? "" : H("status.away")
	})] });
}
function _v() {
	let e = q.value?.nick ?? q.value?.agent ?? "";
	return Z("div", {
		class: "self",
		children: [Z("button", {
			type: "button",
			popovertarget: "self",
			"aria-label": H("self.menu", { name: e }),
			title: e,
			children: Z(nf, {
				name: e,
				highlighted: !0
			})
		}), Z("div", {
			id: "self",
			popover: "auto",
			class: "menu",
			children: [Z("p", { children: Z("b", {
				dir: "auto",
				children: e
			}) }), Z($, {
				small: !0,
				onClick: () => void oc(),
				children: H("self.signOut")
			})]
		})]
	});
}
// src/staff/sso/popup.ts
var ey = "popup-", ty = 500, ny = () => window.parent !== window, ry = () => window.open("", "_blank", "popup,width=520,height=680");
function iy(e) {
	return new Promise((t) => {
		let n = (n) => {
			clearInterval(i), removeEventListener("message", r), e.close(), t(n);
		}, r = ({ source: t, origin: r, data: i }) => {
			t === e && r === location.origin && typeof i?.sso == "string" && n(new URLSearchParams(i.sso));
		}, i = setInterval(() => e.closed && n(null), ty);
		addEventListener("message", r);
	});
}
// src/staff/sso/flow.ts
var ay = 45e3, oy = 1e3, sy = () => J("GET /v1/sign-in", { timeoutMs: ay });
async function cy(e) {
	let t = new Uint8Array(await crypto.subtle.digest("SHA-256", new TextEncoder().encode(e)));
	return btoa(String.fromCharCode(...t)).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}
async function ly(e) {
	if (!isSecureContext) return { reason: "insecure" };
	if (ny()) return uy(e);
	let t = await dy(e, W());
	return "reason" in t ? t : (us.set("sso", t.pending), location.assign(t.url), null);
}
async function uy(e) {
	let t = ry();
	if (!t) return { reason: "blocked" };
	let n = await dy(e, ey + W());
	if ("reason" in n) return t.close(), n;
	t.location.href = n.url.href;
	let r = await iy(t);
	return r ? py(r, n.pending, nc) : { reason: "denied" };
}
async function dy(e, t) {
	let n = await sy().catch(() => null);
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
		code_challenge: await cy(a),
		code_challenge_method: "S256",
		...ds.get("signedOut") ? { max_age: "0" } : {}
	};
	for (let [e, t] of Object.entries(c)) s.searchParams.set(e, t);
	return {
		url: s,
		pending: o
	};
}
async function fy() {
	let e = new URLSearchParams(location.search);
	if (function(e) {
		let t = window.opener;
		return !t || !e.get("state")?.startsWith("popup-") ? !1 : (t.postMessage({ sso: e.toString() }, location.origin), !0);
	}(e)) return;
	let t = us.get("sso");
	us.remove("sso"), history.replaceState(null, "", t?.page ?? U.href);
	let n = await py(e, t, tc);
	n && us.set("ssoFailure", n), location.reload();
}
async function py(e, t, n) {
	if (!t || t.state !== e.get("state")) return { reason: "stale" };
	let { provider: r, issuer: i, verifier: a, nonce: o } = t, [s, c] = [e.get("iss"), e.get("code")];
	if (s && i && s.replace(/\/+$/, "") !== i.replace(/\/+$/, "")) return { reason: "stale" };
	if (!c) return {
		reason: "denied",
		detail: [e.get("error"), e.get("error_description")].filter(Boolean).join(": ").slice(0, oy)
	};
	try {
		return n(await J("POST /v1/sign-in", {
			body: {
				provider: r,
				code: c,
				verifier: a,
				nonce: o,
				redirect: U.href,
				device: _s()
			},
			timeoutMs: ay
		})), ds.remove("signedOut"), null;
	} catch (e) {
		return !(e instanceof K) || e.status === 0 ? { reason: "silent" } : e.code === "provider_away" ? { reason: "unavailable" } : {
			reason: e.code === "no_group" ? "noGroup" : "rejected",
			detail: io(e.message)
		};
	}
}
// src/staff/sso/i18n.ts
var my = {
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
}, hy = {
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
}, gy = di(my, { de: async () => ({ default: hy }) }), _y = (e) => e && {
	text: gy(e.reason),
	detail: e.detail
};
function e2() {
	return Z("main", {
		class: "sign-in",
		children: Z("div", {
			class: "methods",
			children: [
				Z(ol, { class: "mark" }),
				Z("h1", { children: H("signIn.title") }),
				Z(t2, {})
			]
		})
	});
}
function t2() {
	let { value: e } = L(function() {
		let e = new URLSearchParams(location.search);
		return e.has("state") && (e.has("code") || e.has("error"));
	}());
	return j(() => {
		e && fy();
	}, [e]), e ? Z("p", {
		role: "status",
		children: gy("finishing")
	}) : Z(n2, {});
}
function n2() {
	let e = L(ds.get("methods")), t = L(null);
	j(() => {
		t.value = _y(function() {
			let e = us.get("ssoFailure");
			return us.remove("ssoFailure"), e;
		}()), ho(sy).then((t) => {
			ds.set("methods", t), e.value = t;
		}, () => e.value = null);
	}, [e, t]);
	let n = e.value?.providers ?? [], r = ms.value, i = r && (r === "sign_out_unconfirmed" ? gy("unconfirmed") : np({ code: r })), a = Z(r2, {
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
			onClick: async () => t.value = _y(await ly(e)),
			children: gy("continue", { title: n })
		}, e)),
		n.length > 0 && !o && Z("p", {
			class: "or soft",
			children: gy("or")
		}),
		o ? Z("details", { children: [Z("summary", {
			class: "soft",
			children: gy("admins")
		}), a] }) : a
	] });
}
function r2({ isMain: e, onTrouble: t }) {
	let n = L(!1), r = async (e) => {
		let r = new FormData(e), i = (e) => String(r.get(e) ?? "");
		n.value = !0;
		try {
			await ec(i("agent").trim(), i("password"));
		} catch (e) {
			t(!(e instanceof K) || e.status === 0 ? H("signIn.silent") : np(e.details)), n.value = !1;
		}
	};
	return Z("form", {
		id: "sign-in",
		onSubmit: (e) => {
			e.preventDefault(), r(e.currentTarget);
		},
		children: [
			Z(tf, {
				label: H("signIn.name"),
				id: "agent",
				name: "agent",
				autocomplete: "username",
				autocapitalize: "none",
				spellcheck: !1,
				required: !0,
				autofocus: e
			}),
			Z(tf, {
				label: H("signIn.password"),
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
				children: H("signIn.go")
			})
		]
	});
}
// src/staff/socket.ts
var i2 = {
	before: 18e5,
	retry: 6e4
}, a2 = 2 ** 31 - 1, o2 = class {
	constructor(e, t) {
		G(this, "state", I("connecting")), G(this, "models", I(new Map())), G(this, "options", void 0), G(this, "socket", void 0), G(this, "renewTimer", void 0), G(this, "resumedByServer", new Set()), G(this, "unopened", new Set()), this.options = t, this.socket = new ts({
			path: () => `v1/agents/me/ws?watches=${this.models.value.size - this.resumedByServer.size}`,
			token: () => q.value?.token ?? e.token,
			onFrame: (e) => this.receive(e),
			onConnect: () => this.onConnect(),
			onDisconnect: () => {
				for (let e of this.models.value.values()) e.thread.disconnected();
				this.state.value = "reconnecting";
			},
			onEnd: () => this.end("token_expired"),
			onLost: (e) => this.isStillSignedIn(e),
			busy: () => [...this.models.value.values()].some((e) => e.thread.busy)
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
		let a = new r_({
			session: e,
			store: this.options.store,
			isMe: (e) => e.agent === q.value?.agent,
			token: () => q.peek()?.token ?? "",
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
		this.unopened.clear(), this.state.value = "connected";
		for (let { session: e, thread: t } of this.models.value.values()) this.resumedByServer.has(e) || this.socket.send({
			op: "watch",
			session: e,
			from: t.resume()
		});
		for (let { thread: e } of this.models.value.values()) e.connected();
		this.options.onConnect?.();
	}
	receive(e) {
		e.token && q.value && (nc({
			...q.value,
			...e.token
		}), this.scheduleRenewal());
		let t = e.session ?? e.ack?.session ?? e.refused?.session;
		(t ? this.models.value.get(t) : void 0)?.receive(e) || (t && e.event && this.unopened.add(t), this.options.onFrame(e));
	}
	async isStillSignedIn(e) {
		if (this.state.value = "reconnecting", e % 3 != 0) return !0;
		try {
			await J("GET /v1/agents/me", {});
		} catch (e) {
			return !(e instanceof K) || e.status !== 401 || (this.end(e.code), !1);
		}
		return !0;
	}
	end(e) {
		this.stop(), rc(e);
	}
	scheduleRenewal() {
		clearTimeout(this.renewTimer);
		let e = Date.parse(q.value?.expires_at ?? "");
		if (Number.isNaN(e)) return;
		let t = e - Date.now(), n = Math.min(a2, Math.max(0, t - Math.min(i2.before, t / 2)));
		this.renewTimer = setTimeout(() => void this.renew(), n);
	}
	async renew() {
		let { value: e } = q;
		if (e) {
			try {
				nc({
					...e,
					...await J("POST /v1/agents/me/token", { body: {} })
				});
			} catch (e) {
				if (!(e instanceof K) || !e.retryable) return;
				await so(i2.retry);
			}
			this.scheduleRenewal();
		}
	}
};
// src/staff/record.ts
async function s2(e, t = "") {
	let { events: n } = await J("GET /v1/records/{session}/transcript", {
		path: { session: e },
		query: { through: t },
		timeoutMs: 6e4
	}), r = new r_({
		session: e,
		store: new ls("sessionStorage", "holdfast.past."),
		isMe: (e) => e.agent === q.peek()?.agent,
		token: () => q.peek()?.token ?? "",
		through: t,
		transmit: () => {},
		reconnect: () => {}
	});
	for (let e of n) r.receive({ event: e });
	return r;
}
// src/staff/address.ts
function c2() {
	let e = [...new URLSearchParams(location.search)].filter(([, e]) => e !== "");
	return Object.fromEntries(e);
}
var l2 = I(c2());
addEventListener("popstate", () => l2.value = c2());
function u2(e, { step: t = !1 } = {}) {
	let n = Object.entries({
		...l2.peek(),
		...e
	}).filter(([, e]) => e !== ""), r = new URLSearchParams(n).toString(), i = `${location.pathname}${r && `?${r}`}`;
	t ? history.pushState(null, "", i) : history.replaceState(null, "", i), l2.value = Object.fromEntries(n);
}
export { sf as $, cr as $n, pc as $t, rg as A, no as An, du as At, rp as B, V as Bn, pl as Bt, f1 as C, co as Cn, ou as Ct, i_ as D, so as Dn, hu as Dt, s_ as E, W as En, tu as Et, ah as F, pa as Fn, _d as Ft, gf as G, R as Gn, sd as Gt, ap as H, B as Hn, nu as Ht, hp as I, eo as In, fu as It, ff as J, L as Jn, ml as Jt, ep as K, ci as Kn, iu as Kt, fp as L, fa as Ln, dl as Lt, tg as M, da as Mn, fl as Mt, th as N, ha as Nn, hl as Nt, dg as O, ro as On, _l as Ot, rh as P, _a as Pn, td as Pt, mf as Q, rr as Qn, _c as Qt, sp as R, ua as Rn, gu as Rt, d1 as S, G as Sn, su as St, l_ as T, U as Tn, cl as Tt, np as U, z as Un, md as Ut, op as V, aa as Vn, fd as Vt, _f as W, di as Wn, _u as Wt, pf as X, cn as Xn, Z as Xt, df as Y, si as Yn, al as Yt, uf as Z, on as Zn, X as Zt, m0 as _, oc as _n, cu as _t, e2 as a, uc as an, lt as ar, eu as at, h1 as b, K as bn, pd as bt, dv as c, el as cn, O as cr, cd as ct, sv as d, tl as dn, gl as dt, mc as en, I as er, of as et, av as f, J as fn, au as ft, tv as g, gs as gn, ad as gt, _0 as h, q as hn, uu as ht, o2 as i, cc as in, M as ir, ed as it, og as j, H as jn, gd as jt, sg as k, io as kn, ru as kt, mv as l, gc as ln, me as lr, od as lt, rv as m, fs as mn, mu as mt, l2 as n, fc as nn, ut as nr, $ as nt, gv as o, dc as on, j as or, dd as ot, ov as p, ps as pn, lu as pt, hf as q, mi as qn, ud as qt, s2 as r, sc as rn, dt as rr, tf as rt, hv as s, lc as sn, S as sr, ef as st, u2 as t, Y as tn, N as tr, nf as tt, lv as u, nl as un, nd as ut, p0 as v, rc as vn, ul as vt, f_ as w, oo as wn, ld as wt, g1 as x, ho as xn, hd as xt, t0 as y, ls as yn, id as yt, ip as z, ga as zn, pu as zt };
