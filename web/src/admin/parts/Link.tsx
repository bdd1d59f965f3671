/** Navigation within the console. The address holds the whole location, so every view can be bookmarked. */

import type { JSX } from "preact";
import { type Asked, ask, asked } from "../../staff/address.ts";

/** Opens a view such as `{ page: "audit", object }`, and drops the parameters of the current one. */
export function go(to: Asked): void {
  const cleared = Object.fromEntries(Object.keys(asked.peek()).map((key) => [key, ""]));
  ask({ ...cleared, ...to }, { step: true });
}

/** `to` is a view of the console, or the address of another page. */
export function Link({ to, children, ...rest }: { to: Asked | string } & Omit<JSX.IntrinsicElements["a"], "href">) {
  return (
    <a
      {...(rest as object)}
      href={typeof to === "string" ? to : `?${new URLSearchParams(to)}`}
      onClick={(click) => {
        if (typeof to === "string" || click.ctrlKey || click.metaKey || click.shiftKey) return;
        click.preventDefault();
        go(to);
      }}
    >
      {children}
    </a>
  );
}
