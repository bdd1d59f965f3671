/** Navigation within the console. The address holds the whole location, so every view can be bookmarked. */

import type { JSX } from "preact";
import { type UrlQuery, updateQuery, urlQuery } from "../../staff/address.ts";

/** Opens a view such as `{ page: "audit", object }`, and drops the parameters of the current one. */
export function navigate(to: UrlQuery): void {
  const cleared = Object.fromEntries(Object.keys(urlQuery.peek()).map((key) => [key, ""]));
  updateQuery({ ...cleared, ...to }, { step: true });
}

/** `to` is a view of the console, or the address of another page. */
export function Link({ to, children, ...rest }: { to: UrlQuery | string } & Omit<JSX.IntrinsicElements["a"], "href">) {
  return (
    <a
      {...(rest as object)}
      href={typeof to === "string" ? to : `?${new URLSearchParams(to)}`}
      onClick={(click) => {
        if (typeof to === "string" || click.ctrlKey || click.metaKey || click.shiftKey) return;
        click.preventDefault();
        navigate(to);
      }}
    >
      {children}
    </a>
  );
}
