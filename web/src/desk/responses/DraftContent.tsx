/**
 * The structured content of the draft: choices that the agent types, or the content of a standard response.
 */

import type { Signal } from "@preact/signals";
import { ContentView } from "../../conversation/index.ts";
import { Button, CloseIcon } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";
import { buildContent } from "./choices.ts";

interface DraftContentProps {
  /** The content of a standard response, as JSON. */
  contentJson: Signal<string>;
  /** The agent's choices, one per line. */
  lines: Signal<string>;
  isOpen: Signal<boolean>;
}

export function DraftContent({ contentJson, lines, isOpen }: DraftContentProps) {
  const content = buildContent(contentJson.value, lines.value);
  if (!content && !isOpen.value) return null;
  return (
    <div class="beside">
      {contentJson.value && content ? (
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
          contentJson.value = "";
          lines.value = "";
          isOpen.value = false;
        }}
      />
    </div>
  );
}
