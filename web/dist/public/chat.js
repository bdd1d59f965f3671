(function() {
	// src/loader/settings.ts
	var e = window.holdfastButtonStyles, t = (e) => [...e].reduce((e, t) => Math.imul(e ^ t.charCodeAt(0), 16777619) >>> 0, 0x811c9dc5);
	function n(n) {
		let r = new URL(n.src), i = (e) => n.dataset[e] ?? r.searchParams.get(e) ?? "", a = i("service") || "support", [o = "", s = ""] = e?.[t(a)] ?? [];
		return {
			origin: r,
			service: a,
			label: i("label"),
			title: i("title"),
			language: i("language"),
			accent: i("accent") || o,
			theme: i("theme"),
			side: i("side") || s
		};
	}
	function r({ origin: e, ...t }) {
		let n = new URL("chat", e);
		n.search = "";
		for (let e of [
			"service",
			"title",
			"language",
			"accent",
			"theme"
		]) t[e] && n.searchParams.set(e, t[e]);
		return n.href;
	}
	// src/ui/color.ts
	function i(e) {
		let t = /^#?([0-9a-f]{3}|[0-9a-f]{6})$/i.exec(e.trim())?.[1], n = t?.match(t.length === 3 ? /./g : /../g);
		return n ? n.map((e) => Number.parseInt(e.repeat(3 - e.length), 16)) : null;
	}
	function a(e) {
		let [t, n, r] = e.map((e) => {
			let t = e / 255;
			return t <= .04045 ? t / 12.92 : ((t + .055) / 1.055) ** 2.4;
		});
		return .2126 * t + .7152 * n + .0722 * r;
	}
	var o = (e) => a(e) > .179 ? "#000" : "#fff", s = (e, t) => void Object.assign(e.style, t), c = "2147483000", l = "M4 2.8h8A2.2 2.2 0 0 1 14.2 5v4.3a2.2 2.2 0 0 1-2.2 2.2H8.2L4.8 14v-2.5H4a2.2 2.2 0 0 1-2.2-2.2V5A2.2 2.2 0 0 1 4 2.8z", u = () => matchMedia("(max-width: 600px)").matches;
	function d() {
		let [e, t] = ["svg", "path"].map((e) => document.createElementNS("http://www.w3.org/2000/svg", e));
		return e.setAttribute("viewBox", "0 0 16 16"), e.setAttribute("aria-hidden", "true"), t.setAttribute("d", l), Object.assign(e.style, {
			width: "28px",
			fill: "none",
			stroke: "currentColor",
			strokeWidth: "1.2",
			strokeLinejoin: "round"
		}), e.append(t), e;
	}
	var f = ({ side: e }) => ({ insetInline: e === "start" ? "24px auto" : "auto 24px" });
	function p(e, t, n) {
		let r = t.theme ? t.theme === "dark" : matchMedia("(prefers-color-scheme: dark)").matches, a = i(t.accent) ?? (r ? [
			103,
			197,
			218
		] : [
			11,
			95,
			116
		]);
		s(e, {
			position: "fixed",
			bottom: "24px",
			zIndex: c,
			display: n ? "flex" : "none",
			alignItems: "center",
			gap: "10px",
			height: "60px",
			padding: t.label ? "0 22px 0 18px" : "0 16px",
			border: "0",
			borderRadius: "30px",
			background: `rgb(${a})`,
			color: o(a),
			font: "600 16px/1 system-ui, sans-serif",
			cursor: "pointer",
			boxShadow: "0 1px 2px rgb(8 30 36 / .08), 0 8px 24px rgb(8 30 36 / .2)",
			...f(t)
		});
	}
	function m(e, t, n) {
		let r = t === "open" && u(), [i, a] = t === "peek" ? ["332px", "132px"] : ["400px", "min(720px, calc(100dvh - 48px))"];
		s(e, {
			position: "fixed",
			inset: r ? "0" : "auto",
			bottom: r ? "0" : t === "peek" ? "92px" : "24px",
			zIndex: c,
			display: t === "closed" ? "none" : "block",
			width: r ? "100%" : i,
			maxWidth: r ? "" : "calc(100vw - 48px)",
			height: r ? "100%" : a,
			border: "0",
			borderRadius: r || t === "peek" ? "0" : "20px",
			boxShadow: r || t === "peek" ? "none" : "0 2px 6px rgb(8 30 36 / .1), 0 24px 64px rgb(8 30 36 / .24)",
			colorScheme: n.theme || "light dark",
			...r ? {} : f(n)
		});
	}
	var h = window, g = function() {
		let e = document.currentScript;
		return e?.src ? e : [...document.querySelectorAll("script[src*=\"/chat.js\"]")].pop() ?? null;
	}(), _ = h.Holdfast, v = Array.isArray(_) ? _ : [];
	if (g && _ && !Array.isArray(_)) _.use(n(g));
	else if (g) {
		let e = function(e) {
			let t = document.createElement("div"), n = document.createElement("button"), i = document.createElement("span"), a = [], o = [], s, c = !1, l = !1, u = !1, f = 0, h = 0, g, _ = (t) => `holdfast.${t}.${e.service}`, v = (e, t) => {
				try {
					sessionStorage.setItem(_(e), t ? "1" : "");
				} catch {}
			}, y = (e) => {
				try {
					return !!sessionStorage.getItem(_(e));
				} catch {
					return !1;
				}
			}, b = () => {
				document.body && !t.isConnected && document.body.append(t), s && !s.isConnected && document.documentElement.append(s);
			}, x = (e, t) => {
				for (let [n, r] of [...o]) n === e && r(t);
			}, S = (t) => {
				c && s?.contentWindow?.postMessage(t, e.origin.origin);
			}, C = (e) => {
				a.push(e), S(e);
			}, w = () => {
				let t = e.label || "Chat with us";
				s && (s.title = t, m(s, l ? "open" : u ? "peek" : "closed", e)), p(n, e, !l || !c), n.ariaExpanded = `${l}`, n.ariaLabel = t + (f ? ` (${f})` : ""), i.textContent = `${e.label}${f ? ` (${f})` : ""}`.trim();
			}, T = () => {
				let t = s ?? document.createElement("iframe");
				t.allow = "autoplay", t.src = r(e), s = t, c = !1, b(), setTimeout(() => {
					!c && s === t && h++ < 5 && T();
				}, 8e3);
			}, E = (e) => {
				e !== l && (l = e, u = !1, e && !s && T(), v("open", e), w(), S({
					holdfast: "shown",
					on: e
				}), (e && s ? s : n).focus(), x(e ? "open" : "close"));
			}, D = () => {
				((l = y("open")) || y("talking")) && T(), b(), w();
			}, O = {
				ready: () => {
					c = !0, S({
						holdfast: "shown",
						on: l
					}), a.forEach(S);
				},
				track: () => {
					let e = () => document.hidden || S({
						holdfast: "page",
						page: location.origin + location.pathname
					});
					clearInterval(g), g = setInterval(e, 1e3), e();
				},
				close: () => E(!1),
				open: () => E(!0),
				peek: ({ on: e }) => {
					u = !!e;
				},
				unread: ({ count: e }) => {
					f = Number(e) || 0, x("unread", f);
				},
				talking: ({ on: e }) => {
					!!e !== y("talking") && x(e ? "started" : "ended"), v("talking", !!e);
				}
			};
			addEventListener("message", ({ origin: t, source: n, data: r }) => {
				s && n === s.contentWindow && t === e.origin.origin && (O[r?.holdfast]?.(r), w());
			}), t.attachShadow({ mode: "open" }).append(n), n.type = "button", n.append(d(), i), n.onclick = () => E(!l), addEventListener("resize", w), addEventListener("DOMContentLoaded", b);
			let k = new MutationObserver(b);
			for (let e of [document, document.documentElement]) k.observe(e, { childList: !0 });
			return D(), {
				open: () => E(!0),
				close: () => E(!1),
				identify: (e) => C({
					holdfast: "identify",
					known: e
				}),
				set: (e) => C({
					holdfast: "set",
					data: e
				}),
				on: (e, t) => {
					let n = [e, t];
					return o.push(n), () => void o.splice(o.indexOf(n), 1);
				},
				use: (t) => {
					t.service !== e.service && (e = t, clearInterval(g), s?.remove(), s = void 0, f = 0, D());
				}
			};
		}(n(g));
		h.Holdfast = e;
		for (let [t, ...n] of v) e[t](...n);
	}
})();
