(function() {
	// src/loader/settings.ts
	function e(e) {
		let t = new URL(e.src), n = (n) => e.dataset[n] ?? t.searchParams.get(n) ?? "";
		return {
			origin: t,
			service: n("service") || "support",
			label: n("label"),
			title: n("title"),
			language: n("language"),
			accent: n("accent"),
			theme: n("theme"),
			side: n("side")
		};
	}
	function t({ origin: e, ...t }) {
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
	function n(e) {
		let t = /^#?([0-9a-f]{3}|[0-9a-f]{6})$/i.exec(e.trim())?.[1], n = t?.match(t.length === 3 ? /./g : /../g);
		return n ? n.map((e) => Number.parseInt(e.repeat(3 - e.length), 16)) : null;
	}
	function r(e) {
		let [t, n, r] = e.map((e) => {
			let t = e / 255;
			return t <= .04045 ? t / 12.92 : ((t + .055) / 1.055) ** 2.4;
		});
		return .2126 * t + .7152 * n + .0722 * r;
	}
	var i = (e) => r(e) > .179 ? "#000" : "#fff", a = (e, t) => void Object.assign(e.style, t), o = "2147483000", s = "M4 2.8h8A2.2 2.2 0 0 1 14.2 5v4.3a2.2 2.2 0 0 1-2.2 2.2H8.2L4.8 14v-2.5H4a2.2 2.2 0 0 1-2.2-2.2V5A2.2 2.2 0 0 1 4 2.8z", c = () => matchMedia("(max-width: 600px)").matches;
	function l() {
		let [e, t] = ["svg", "path"].map((e) => document.createElementNS("http://www.w3.org/2000/svg", e));
		return e.setAttribute("viewBox", "0 0 16 16"), e.setAttribute("aria-hidden", "true"), t.setAttribute("d", s), Object.assign(e.style, {
			width: "28px",
			fill: "none",
			stroke: "currentColor",
			strokeWidth: "1.2",
			strokeLinejoin: "round"
		}), e.append(t), e;
	}
	var u = ({ side: e }) => ({ insetInline: e === "start" ? "24px auto" : "auto 24px" });
	function d(e, t, r) {
		let s = t.theme ? t.theme === "dark" : matchMedia("(prefers-color-scheme: dark)").matches, c = n(t.accent) ?? (s ? [
			103,
			197,
			218
		] : [
			11,
			95,
			116
		]);
		a(e, {
			position: "fixed",
			bottom: "24px",
			zIndex: o,
			display: r ? "flex" : "none",
			alignItems: "center",
			gap: "10px",
			height: "60px",
			padding: t.label ? "0 22px 0 18px" : "0 16px",
			border: "0",
			borderRadius: "30px",
			background: `rgb(${c})`,
			color: i(c),
			font: "600 16px/1 system-ui, sans-serif",
			cursor: "pointer",
			boxShadow: "0 1px 2px rgb(8 30 36 / .08), 0 8px 24px rgb(8 30 36 / .2)",
			...u(t)
		});
	}
	function f(e, t, n) {
		let r = t === "open" && c(), [i, s] = t === "peek" ? ["332px", "132px"] : ["400px", "min(720px, calc(100dvh - 48px))"];
		a(e, {
			position: "fixed",
			inset: r ? "0" : "auto",
			bottom: r ? "0" : t === "peek" ? "92px" : "24px",
			zIndex: o,
			display: t === "closed" ? "none" : "block",
			width: r ? "100%" : i,
			maxWidth: r ? "" : "calc(100vw - 48px)",
			height: r ? "100%" : s,
			border: "0",
			borderRadius: r || t === "peek" ? "0" : "20px",
			boxShadow: r || t === "peek" ? "none" : "0 2px 6px rgb(8 30 36 / .1), 0 24px 64px rgb(8 30 36 / .24)",
			colorScheme: n.theme || "light dark",
			...r ? {} : u(n)
		});
	}
	var p = window, m = function() {
		let e = document.currentScript;
		return e?.src ? e : [...document.querySelectorAll("script[src*=\"/chat.js\"]")].pop() ?? null;
	}(), h = p.Holdfast, g = Array.isArray(h) ? h : [];
	if (m && h && !Array.isArray(h)) h.use(e(m));
	else if (m) {
		let n = function(e) {
			let n = document.createElement("div"), r = document.createElement("button"), i = document.createElement("span"), a = [], o = [], s, c = !1, u = !1, p = !1, m = 0, h, g = 0, _, v = (t) => `holdfast.${t}.${e.service}`, y = (e, t) => {
				try {
					sessionStorage.setItem(v(e), t ? "1" : "");
				} catch {}
			}, b = (e) => {
				try {
					return !!sessionStorage.getItem(v(e));
				} catch {
					return !1;
				}
			}, x = () => {
				document.body && !n.isConnected && document.body.append(n), s && !s.isConnected && document.documentElement.append(s);
			}, S = (e, t) => {
				for (let [n, r] of [...o]) n === e && r(t);
			}, C = (t) => {
				c && s?.contentWindow?.postMessage(t, e.origin.origin);
			}, w = (e) => {
				a.push(e), C(e);
			}, T = () => {
				let t = e.label || "Chat with us", n = {
					...e,
					accent: e.accent || h?.accent || "",
					side: e.side || h?.side || ""
				};
				s && (s.title = t, f(s, u ? "open" : p ? "peek" : "closed", n)), d(r, n, !!h && !(u && c)), r.ariaExpanded = `${u}`, r.ariaLabel = t + (m ? ` (${m})` : ""), i.textContent = `${e.label}${m ? ` (${m})` : ""}`.trim();
			}, E = () => {
				let n = s ?? document.createElement("iframe");
				n.allow = "autoplay", n.src = t(e), s = n, c = !1, x(), setTimeout(() => {
					!c && s === n && g++ < 5 && E();
				}, 8e3);
			}, D = (e) => {
				e !== u && (u = e, p = !1, e && !s && E(), y("open", e), T(), C({
					holdfast: "shown",
					on: e
				}), (e && s ? s : r).focus(), S(e ? "open" : "close"));
			}, O = () => {
				let t = e, n = (n) => {
					t === e && (h = n?.default ?? h ?? {}), T();
				};
				import(new URL(`v1/services/${t.service}/launcher.js`, t.origin).href).then(n, n), setTimeout(n, 1e3), ((u = b("open")) || b("talking")) && E(), x(), T();
			}, k = {
				ready: () => {
					c = !0, C({
						holdfast: "shown",
						on: u
					}), a.forEach(C);
				},
				track: () => {
					let e = () => document.hidden || C({
						holdfast: "page",
						page: location.origin + location.pathname
					});
					clearInterval(_), _ = setInterval(e, 1e3), e();
				},
				close: () => D(!1),
				open: () => D(!0),
				peek: ({ on: e }) => {
					p = !!e;
				},
				unread: ({ count: e }) => {
					m = Number(e) || 0, S("unread", m);
				},
				talking: ({ on: e }) => {
					!!e !== b("talking") && S(e ? "started" : "ended"), y("talking", !!e);
				}
			};
			addEventListener("message", ({ origin: t, source: n, data: r }) => {
				s && n === s.contentWindow && t === e.origin.origin && (k[r?.holdfast]?.(r), T());
			}), n.attachShadow({ mode: "open" }).append(r), r.type = "button", r.append(l(), i), r.onclick = () => D(!u), addEventListener("resize", T), addEventListener("DOMContentLoaded", x);
			let A = new MutationObserver(x);
			for (let e of [document, document.documentElement]) A.observe(e, { childList: !0 });
			return O(), {
				open: () => D(!0),
				close: () => D(!1),
				identify: (e) => w({
					holdfast: "identify",
					known: e
				}),
				set: (e) => w({
					holdfast: "set",
					data: e
				}),
				on: (e, t) => {
					let n = [e, t];
					return o.push(n), () => void o.splice(o.indexOf(n), 1);
				},
				use: (t) => {
					t.service !== e.service && (e = t, clearInterval(_), s?.remove(), s = void 0, m = 0, O());
				}
			};
		}(e(m));
		p.Holdfast = n;
		for (let [e, ...t] of g) n[e](...t);
	}
})();
