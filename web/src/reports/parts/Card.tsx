/** The frame of a chart or table. */

import type { ComponentChildren } from "preact";
import { useId } from "preact/hooks";
import { DefinitionTip } from "./DefinitionTip.tsx";

interface CardProps {
  title: string;
  definition?: string | undefined;
  /** A remark beside the title. */
  note?: string | undefined;
  controls?: ComponentChildren;
  /** Takes half of the width on wide screens. */
  half?: boolean | undefined;
  children: ComponentChildren;
}

export function Card({ title, definition, note, controls, half, children }: CardProps) {
  const id = useId();
  return (
    <section class={`report-card ${half ? "half" : ""}`} aria-labelledby={id}>
      <header>
        <h2 id={id}>
          <DefinitionTip definition={definition}>{title}</DefinitionTip>
        </h2>
        <p class="grow soft small-text">{note}</p>
        {controls}
      </header>
      {children}
    </section>
  );
}
