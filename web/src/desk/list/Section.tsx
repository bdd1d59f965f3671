/** A titled group of rows. It is omitted while it is empty. */

import type { ComponentChildren } from "preact";

export function Section({ title, class: kind, children }: { title: string; class: string; children: ComponentChildren[] }) {
  if (children.length === 0) return null;
  return (
    <section class={kind} aria-label={title}>
      <h2>
        <b>{title}</b> {children.length}
      </h2>
      <ul>{children}</ul>
    </section>
  );
}
