/**
 * Where people write. Enter sends, Shift and Enter break the line, and an input method that is composing keeps its Enter. The draft is a
 * signal that the page keeps over reloads (`kept` in draft.ts).
 */

import type { Signal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect, useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { say } from "../../i18n/index.ts";
import { Button, UpIcon } from "../../ui/index.tsx";
import { isSend } from "./keys.ts";
import { TypingSign } from "./typing.ts";

/** Whether the browser fits the box to its text by itself. Asking for the height costs a layout of the page with every letter. */
const GROWS = typeof CSS !== "undefined" && CSS.supports?.("field-sizing", "content");

interface ComposerProps {
  draft: Signal<string>;
  onSend: (text: string) => void;
  /** Told at most once a second, with the newest text in the end. */
  onTyping?: (on: boolean, text: string) => void;
  /** Keys that the page wants before the composer has them; true: taken. */
  onKey?: (key: KeyboardEvent) => boolean;
  label?: string;
  hint?: string;
  id?: string;
  /** Of the form around the text. */
  formId?: string;
  name?: string;
  class?: string;
  /** Before the text: files, responses. */
  before?: ComponentChildren;
  /** After the text, in place of the round button. */
  after?: ComponentChildren;
  focus?: boolean;
  /** A list that the keys of the composer choose from: its id, and that of the row. */
  list?: { id: string; row: string } | undefined;
}

export function Composer(props: ComposerProps) {
  const { draft, onSend, onTyping, onKey, before, after, focus } = props;
  const box = useRef<HTMLTextAreaElement>(null);
  const latest = useRef(onTyping);
  latest.current = onTyping;
  const sign = useMemo(() => new TypingSign((on, text) => latest.current?.(on, text)), []);
  const text = draft.value;

  // The box keeps its own text, so that nothing disturbs an input method; only a draft that came from elsewhere is put into it.
  useLayoutEffect(() => {
    const { current } = box;
    if (!current) return;
    if (current.value !== text) current.value = text;
    if (GROWS) return;
    current.style.height = "auto";
    current.style.height = `${current.scrollHeight}px`;
  }, [text]);
  useEffect(() => {
    if (focus && !document.activeElement?.closest("[popover]")) box.current?.focus();
    return () => sign.stop();
  }, []);

  const send = () => {
    const said = box.current?.value.trimEnd() ?? "";
    if (!said.trim()) return;
    draft.value = "";
    sign.stop();
    onSend(said);
    box.current?.focus();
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
      <textarea
        ref={box}
        id={props.id}
        name={props.name ?? "text"}
        rows={1}
        dir="auto"
        aria-label={props.label ?? say("write.label")}
        placeholder={props.hint ?? say("write.hint")}
        enterkeyhint="send"
        {...(props.list
          ? { "aria-autocomplete": "list", "aria-controls": props.list.id, "aria-activedescendant": props.list.row }
          : {})}
        onInput={({ currentTarget }) => {
          draft.value = currentTarget.value;
          sign.typed(currentTarget.value);
        }}
        onKeyDown={(key) => {
          if (onKey?.(key) || !isSend(key)) return;
          key.preventDefault();
          send();
        }}
      />
      {after ?? <Button type="submit" main only={say("write.send")} icon={UpIcon} class="send" />}
    </form>
  );
}
