/** Lets a supervisor select the text to remove, shows the result, and sends the redaction. */

import { signal, useSignal } from "@preact/signals";
import { useId, useLayoutEffect, useRef } from "preact/hooks";
import type { TextRange } from "../../api/index.ts";
import type { ConversationView } from "../../conversation/model.ts";
import { StaffConversationModel } from "../../conversation/staffModel.ts";
import { callStaff, isAdmin, isSupervisor } from "../../staff/me.ts";
import { FormDialog } from "../../staff/parts/FormDialog.tsx";
import { useAction } from "../../staff/requests.ts";
import { redactText } from "../../transport/index.ts";
import { FORWARDED_TO } from "../email.ts";
import { tChannel } from "../i18n.ts";
import { locateSelection, type TextSelection, toRanges } from "./ranges.ts";
import type { RedactionTarget } from "./targets.ts";

import "./redaction.css";

/** Counts this page's redactions, so that lists can reload their previews. */
export const redactionCount = signal(0);

export const mayRedact = (model: ConversationView): model is StaffConversationModel =>
  model instanceof StaffConversationModel && (isSupervisor.value || isAdmin.value);

export interface Redactable extends RedactionTarget {
  selected: TextSelection | null;
}

/** What the user has selected in the message text within `row`. */
export function selectedIn(row: Element | null, foldedAbove = ""): TextSelection | null {
  const selection = getSelection();
  if (!selection?.rangeCount) return null;
  const range = selection.getRangeAt(0);
  const body = [...(row?.querySelectorAll(".message .text") ?? [])].find((text) => text.contains(range.commonAncestorContainer));
  if (!body) return null;
  const before = new Range();
  before.setStart(body, 0);
  before.setEnd(range.startContainer, range.startOffset);
  return { before: foldedAbove + before.toString(), text: range.toString() };
}

/** Repeating a redaction changes nothing, so the user can retry after any error. */
async function redact(model: StaffConversationModel, { versions, field }: Redactable, selected: TextRange[]): Promise<void> {
  const named = field ? { field } : {};
  for (const seq of versions) {
    // The positions apply only to the last version, and an earlier one probably has the same secret.
    const ranges = seq === versions.at(-1) ? selected : [];
    const path = { session: model.session, seq };
    await callStaff("POST /v1/sessions/{session}/messages/{seq}/redact", {
      path,
      body: ranges.length ? { ...named, ranges } : named,
    });
    model.showRedaction({ ...named, of: seq, ranges });
    redactionCount.value += 1;
  }
}

interface RedactDialogProps {
  model: StaffConversationModel;
  message: Redactable;
  onClose: () => void;
}

export function RedactDialog({ model, message, onClose }: RedactDialogProps) {
  const { versions, text, selected } = message;
  const id = useId();
  const field = useRef<HTMLTextAreaElement>(null);
  const span = useSignal(locateSelection(text, selected));
  const { busy, error, run } = useAction();
  // A textarea would drop carriage returns, which shifts the positions.
  const shown = text.replaceAll("\r", " ");
  useLayoutEffect(() => {
    field.current?.focus();
    field.current?.setSelectionRange(span.peek().from, span.peek().to);
  }, []);
  const follow = ({ currentTarget }: { currentTarget: HTMLTextAreaElement }) => {
    span.value = { from: currentTarget.selectionStart, to: currentTarget.selectionEnd };
  };
  const isForwarded = model.events.value.some((event) => event.type === "data" && event.set[FORWARDED_TO]);
  const ranges = toRanges(text, span.value);
  return (
    <FormDialog
      title={tChannel(message.field ? "redact.titleField" : "redact.title")}
      action={tChannel(ranges.length ? "redact.selection" : message.field ? "redact.wholeField" : "redact.whole")}
      disabled={busy.value}
      error={error.value}
      onSubmit={() => void run(() => redact(model, message, ranges).then(onClose))}
      onClose={onClose}
    >
      <div class="labelled">
        <label class="label" for={id}>
          {tChannel("redact.select")}
        </label>
        {/* With `readonly`, browsers hide the caret, and the keyboard could not select. */}
        <textarea
          id={id}
          ref={field}
          class="field"
          rows={4}
          dir="auto"
          inputMode="none"
          spellcheck={false}
          aria-readonly="true"
          value={shown}
          onBeforeInput={(input) => input.preventDefault()}
          onInput={({ currentTarget }) => (currentTarget.value = shown)}
          onSelect={follow}
          onKeyUp={follow}
          onClick={follow}
        />
      </div>
      <div class="labelled">
        <span class="label">{tChannel("redact.result")}</span>
        <p class="redacted-preview" dir="auto">
          {redactText(text, ranges)}
        </p>
      </div>
      {versions.length > 1 && !message.field && <p>{tChannel("redact.versions")}</p>}
      {isForwarded && <p>{tChannel("redact.forwarded")}</p>}
      <p class="soft">{tChannel("redact.warning")}</p>
    </FormDialog>
  );
}
