/** A titled group of rows. It is omitted while it is empty. */

import type { ComponentChildren } from "preact";

interface SectionProps {
  title: string;
  class: string;
  /** The number of rows, if some are not shown. */
  count?: number;
  /** Shown beside the title. */
  action?: ComponentChildren;
  children: ComponentChildren[];
}

export function Section({ title, class: kind, action, children, count = children.length }: SectionProps) {
  if (children.length === 0) return null;
  return (
    <section class={kind} aria-label={title}>
      <h2>
        <b>{title}</b> {count}
      </h2>
      {action}
      <ul>{children}</ul>
    </section>
  );
}
