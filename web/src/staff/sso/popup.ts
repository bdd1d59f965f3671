/**
 * Providers forbid framing, so a framed page signs in through a popup. The popup only relays the provider's
 * response; the frame keeps the PKCE verifier and exchanges the code.
 */

/** Starts the `state` of a sign-in that runs in a popup. */
export const POPUP_STATE = "popup-";

const CLOSED_CHECK_MS = 500;

export const isFramed = (): boolean => window.parent !== window;

/** Must be called during the click, or the browser blocks it. */
export const openPopup = (): Window | null => window.open("", "_blank", "popup,width=520,height=680");

/** The query that the provider redirects the popup to; null if the popup was closed first. */
export function popupResponse(popup: Window): Promise<URLSearchParams | null> {
  return new Promise((resolve) => {
    const end = (query: URLSearchParams | null) => {
      clearInterval(timer);
      removeEventListener("message", onMessage);
      popup.close();
      resolve(query);
    };
    const onMessage = ({ source, origin, data }: MessageEvent) => {
      if (source === popup && origin === location.origin && typeof data?.sso === "string") end(new URLSearchParams(data.sso));
    };
    const timer = setInterval(() => popup.closed && end(null), CLOSED_CHECK_MS);
    addEventListener("message", onMessage);
  });
}

/** In a popup, passes the provider's response to the frame, which then closes the popup. */
export function relayToOpener(query: URLSearchParams): boolean {
  const opener: Window | null = window.opener;
  if (!opener || !query.get("state")?.startsWith(POPUP_STATE)) return false;
  opener.postMessage({ sso: query.toString() }, location.origin);
  return true;
}
