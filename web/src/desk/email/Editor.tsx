/** Writes the message that starts a conversation: a new one, a forward, a follow-up or a reopened one. */

import type { ComponentChildren } from "preact";
import { useId } from "preact/hooks";
import type { Route, WholeEmail } from "../../api/index.ts";
import { tChannel } from "../../channels/index.ts";
import { isSend } from "../../conversation/index.ts";
import { me } from "../../staff/me.ts";
import { request } from "../../transport/index.ts";
import { Attached } from "../responses/Attached.tsx";
import { Responses } from "../responses/Responses.tsx";
import { RESPONSES, useSearch } from "../responses/search.ts";
import { sendFiles } from "../sheet/reply.ts";
import type { Desk } from "../state/desk.ts";
import { isNarrow } from "../state/view.ts";
import { type Draft, keepUntilSent } from "./draft.ts";
import { isWhole, sendWhole } from "./send.ts";
import { Tools } from "./Tools.tsx";

interface EditorProps {
  draft: Draft;
  label: string;
  /** The email channel. Empty for any other message, which has only text. */
  channel: string;
  /** The closed conversation that is answered. */
  session?: string;
  customer: string;
  isOptional?: boolean;
  isBusy: boolean;
  /** The recipients. */
  children?: ComponentChildren;
}

export function Editor({ draft, label, channel, session = "", customer, isOptional, isBusy, children }: EditorProps) {
  const id = useId();
  const { text, content, file } = draft;
  const { finder, list, onKey } = useSearch(session, { text, shown: content, file, isOn: !!channel }, session ? "" : channel);
  const found = finder.found.value;
  return (
    <div class="labelled editor">
      <label class="label" for={id}>
        {label}
      </label>
      <div class="composer">
        {children}
        <textarea
          id={id}
          dir="auto"
          rows={4}
          readOnly={isBusy}
          required={!isOptional && draft.files.length === draft.deleted.length}
          placeholder={channel && !isNarrow() ? tChannel("email.hint") : undefined}
          value={text.value}
          {...(list.activeId && {
            "aria-autocomplete": "list",
            "aria-controls": RESPONSES,
            "aria-activedescendant": list.activeId,
          })}
          onInput={({ currentTarget }) => (text.value = currentTarget.value)}
          onKeyDown={(key) => {
            if (onKey(key) || !isSend(key) || !key.altKey) return;
            key.preventDefault();
            key.currentTarget.form?.requestSubmit();
          }}
        />
        {channel && <Attached file={file} />}
        {channel && <Tools draft={draft} channel={channel} isReply={!!session} isSending={isBusy} />}
      </div>
      {found && <Responses found={found} list={list} customer={customer} channel={null} />}
    </div>
  );
}

interface Start {
  route: Route<"staff">;
  session?: string;
  /** The email channel, or empty. */
  channel: string;
  /** The request, except for the draft's text. */
  fields: WholeEmail & { template?: unknown };
}

/** Sends the draft, and resolves to the conversation that this starts. */
export async function start(desk: Desk, draft: Draft, { route, session = "", channel, fields }: Start): Promise<string> {
  const whole = await isWhole(channel);
  draft.dropDeleted();
  const body = fields.template ? fields : { text: draft.text.value.trim(), ...fields };
  const started = (await (whole
    ? sendWhole(route, session, draft, body)
    : request(route, { token: me.peek()?.token, path: { session }, header: draft.header(body), body }))) as { session: string };
  const one = desk.open(started.session, "own");
  if (channel) keepUntilSent(one, { after: 0, parts: draft.parts, scope: fields.forward ? draft.scope : undefined });
  if (channel && !whole) void sendFiles(one, draft);
  draft.clear();
  return started.session;
}
