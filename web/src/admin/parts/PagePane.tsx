/** The middle column of the console: a heading with actions, and the scrolling content. */

import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { RightIcon } from "../../ui/index.tsx";
import { tAdmin } from "../i18n.ts";

interface PagePaneProps {
  title: string;
  /** A link to the page above this one. */
  parent?: ComponentChildren;
  actions?: ComponentChildren;
  class?: string;
  children: ComponentChildren;
}

export function PagePane({ title, parent, actions, class: more, children }: PagePaneProps) {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    document.title = `${title} · ${tAdmin("title")}`;
    // The link that led here may be gone, and keyboard users would start again at the top.
    if (document.activeElement === document.body) heading.current?.focus();
  }, [title]);
  return (
    <section class={`admin-sheet ${more ?? ""}`} aria-labelledby="sheet-title">
      <header>
        {parent}
        {parent && <RightIcon size="small" class="soft" mirror />}
        <h1 id="sheet-title" ref={heading} tabIndex={-1} class="grow cut" dir="auto">
          {title}
        </h1>
        {actions}
      </header>
      <div class="admin-body">{children}</div>
    </section>
  );
}
