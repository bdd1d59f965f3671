/**
 * Styles of the button and the frame. They are set through the DOM, which any content security policy allows.
 */

import { parseColor, textColorOn } from "../ui/color.ts";
import type { Settings } from "./settings.ts";

type Rules = Partial<Record<keyof CSSStyleDeclaration, string>>;

export const style = (node: HTMLElement, rules: Rules): void => void Object.assign(node.style, rules);

/** Above anything on the host page. */
const Z_INDEX = "2147483000";
const ICON =
  "M4 2.8h8A2.2 2.2 0 0 1 14.2 5v4.3a2.2 2.2 0 0 1-2.2 2.2H8.2L4.8 14v-2.5H4a2.2 2.2 0 0 1-2.2-2.2V5A2.2 2.2 0 0 1 4 2.8z";

export const isPhone = (): boolean => matchMedia("(max-width: 600px)").matches;

/** Built from elements, because a site that requires Trusted Types forbids markup. */
export function icon(): SVGElement {
  const [svg, path] = ["svg", "path"].map((name) => document.createElementNS("http://www.w3.org/2000/svg", name)) as [
    SVGElement,
    SVGElement,
  ];
  svg.setAttribute("viewBox", "0 0 16 16");
  svg.setAttribute("aria-hidden", "true");
  path.setAttribute("d", ICON);
  Object.assign(svg.style, { width: "28px", fill: "none", stroke: "currentColor", strokeWidth: "1.2", strokeLinejoin: "round" });
  svg.append(path);
  return svg;
}

const side = ({ side }: Settings): Rules => ({ insetInline: side === "start" ? "24px auto" : "auto 24px" });

export function paintButton(button: HTMLElement, settings: Settings, isShown: boolean): void {
  const isDark = settings.theme ? settings.theme === "dark" : matchMedia("(prefers-color-scheme: dark)").matches;
  const own = parseColor(settings.accent) ?? (isDark ? ([103, 197, 218] as const) : ([11, 95, 116] as const));
  style(button, {
    position: "fixed",
    bottom: "24px",
    zIndex: Z_INDEX,
    display: isShown ? "flex" : "none",
    alignItems: "center",
    gap: "10px",
    height: "60px",
    padding: settings.label ? "0 22px 0 18px" : "0 16px",
    border: "0",
    borderRadius: "30px",
    background: `rgb(${own})`,
    color: textColorOn(own),
    font: "600 16px/1 system-ui, sans-serif",
    cursor: "pointer",
    boxShadow: "0 1px 2px rgb(8 30 36 / .08), 0 8px 24px rgb(8 30 36 / .2)",
    ...side(settings),
  });
}

/** Full screen on phones; otherwise a card in the corner, or a message preview above the button. */
export function placeFrame(frame: HTMLElement, state: "open" | "peek" | "closed", settings: Settings): void {
  const isFullScreen = state === "open" && isPhone();
  const [width, height] = state === "peek" ? ["332px", "132px"] : ["400px", "min(720px, calc(100% - 48px))"];
  style(frame, {
    position: "fixed",
    inset: isFullScreen ? "0" : "auto",
    bottom: isFullScreen ? "0" : state === "peek" ? "92px" : "24px",
    zIndex: Z_INDEX,
    display: state === "closed" ? "none" : "block",
    width: isFullScreen ? "100%" : width,
    maxWidth: isFullScreen ? "" : "calc(100vw - 48px)",
    height: isFullScreen ? "100%" : height,
    border: "0",
    borderRadius: isFullScreen || state === "peek" ? "0" : "20px",
    boxShadow: isFullScreen || state === "peek" ? "none" : "0 2px 6px rgb(8 30 36 / .1), 0 24px 64px rgb(8 30 36 / .24)",
    colorScheme: settings.theme || "light dark",
    ...(isFullScreen ? {} : side(settings)),
  });
}
