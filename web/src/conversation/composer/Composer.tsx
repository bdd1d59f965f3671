/** The message input. Enter sends, except while an input method is composing; Shift+Enter breaks the line. */

import type { Signal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect, useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { t } from "../../i18n/index.ts";
import { Button, UpIcon } from "../../ui/index.tsx";
import { isSend } from "./keys.ts";
import { TypingNotifier } from "./typing.ts";

/** Whether the browser sizes the textarea itself. Measuring it forces a layout on every keystroke. */
const HAS_FIELD_SIZING = typeof CSS !== "undefined" && CSS.supports?.("field-sizing", "content");

interface ComposerProps {
  draft: Signal<string>;
  onSend: (text: string) => void;
  /** Whether there is something to send without text. */
  hasFiles?: boolean;
  /** Called at most once a second; the last call has the latest text. */
  onTyping?: (on: boolean, text: string) => void;
  /** Lets the page handle a key first; true means that it did. */
  onKey?: (key: KeyboardEvent) => boolean;
  label?: string;
  hint?: string;
  id?: string;
  formId?: string;
  name?: string;
  class?: string;
  before?: ComponentChildren;
  /** Whether the page empties the draft itself, because it may not send it. */
  keepsDraft?: boolean;
  /** Replaces the textarea. */
  box?: ((onKey: (key: KeyboardEvent) => void, onInput: (text: string) => void) => ComponentChildren) | undefined;
  /** Replaces the send button. */
  after?: ComponentChildren;
  focus?: boolean;
  disabled?: boolean;
  /** The ids of a suggestion list that the composer's keys control, and of its active row. */
  list?: { id: string; row: string } | undefined;
}

export function Composer(props: ComposerProps) {
  const { draft, onSend, onTyping, onKey, before, after, focus } = props;
  const textarea = useRef<HTMLTextAreaElement>(null);
  const latest = useRef(onTyping);
  latest.current = onTyping;
  const notifier = useMemo(() => new TypingNotifier((on, text) => latest.current?.(on, text)), []);
  const text = draft.value;

  // The textarea is uncontrolled, so that an input method is never disturbed. Only outside changes are copied
  // in.
  useLayoutEffect(() => {
    const { current } = textarea;
    if (!current) return;
    if (current.value !== text) current.value = text;
    if (HAS_FIELD_SIZING) return;
    current.style.height = "auto";
    current.style.height = `${current.scrollHeight}px`;
  }, [text, !props.box]);
  useEffect(() => {
    if (focus) textarea.current?.focus();
    return () => notifier.stop();
  }, []);

  const send = () => {
    const message = (textarea.current ?? draft).value.trimEnd();
    if (!message.trim() && !props.hasFiles) return;
    if (!props.keepsDraft) draft.value = "";
    notifier.stop();
    onSend(message);
    textarea.current?.focus();
  };
  const onKeyDown = (key: KeyboardEvent) => {
    if (onKey?.(key) || !isSend(key)) return;
    key.preventDefault();
    send();
  };
  return (
    <form
      id={props.formId}
      class={`composer ${props.class ?? ""}`}
      onSubmit={(submit) => {
        submit.preventDefault();
        send();
      }}
    >
      {before}
      {props.box?.(onKeyDown, (typed) => notifier.typed(typed)) ?? (
        <textarea
          ref={textarea}
          id={props.id}
          name={props.name ?? "text"}
          rows={1}
          disabled={props.disabled}
          dir="auto"
          aria-label={props.label ?? t("write.label")}
          placeholder={props.hint ?? t("write.hint")}
          enterkeyhint="send"
          {...(props.list
            ? { "aria-autocomplete": "list", "aria-controls": props.list.id, "aria-activedescendant": props.list.row }
            : {})}
          onInput={({ currentTarget }) => {
            draft.value = currentTarget.value;
            notifier.typed(currentTarget.value);
          }}
          onKeyDown={onKeyDown}
        />
      )}
      {after ?? <Button type="submit" primary iconLabel={t("write.send")} icon={UpIcon} class="send" />}
    </form>
  );
}
