/** What goes along with the message that is being written: choices to write, or what a standard response shows. */

import type { Signal } from "@preact/signals";
import { ContentView } from "../../conversation/index.ts";
import { Button, CloseIcon } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";
import { beside } from "./choices.ts";

interface BesideProps {
  /** What a response shows, as JSON. */
  shown: Signal<string>;
  /** Choices, one a line. */
  lines: Signal<string>;
  isOpen: Signal<boolean>;
}

export function Beside({ shown, lines, isOpen }: BesideProps) {
  const content = beside(shown.value, lines.value);
  if (!content && !isOpen.value) return null;
  return (
    <div class="beside">
      {shown.value && content ? (
        <ContentView content={content} />
      ) : (
        <textarea
          name="choices"
          class="field"
          dir="auto"
          rows={3}
          aria-label={tDesk("choices.lines")}
          placeholder={tDesk("choices.lines")}
          value={lines.value}
          ref={(box) => {
            if (box && !lines.peek()) box.focus();
          }}
          onInput={({ currentTarget }) => {
            lines.value = currentTarget.value;
          }}
        />
      )}
      <Button
        bare
        small
        iconLabel={tDesk("choices.drop")}
        icon={CloseIcon}
        onClick={() => {
          shown.value = "";
          lines.value = "";
          isOpen.value = false;
        }}
      />
    </div>
  );
}
