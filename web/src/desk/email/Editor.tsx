/** Writes the message that starts a conversation: a new one, a forward, a follow-up or a reopened one. */

import type { ComponentChildren } from "preact";
import { useId } from "preact/hooks";
import type { Route, WholeEmail } from "../../api/index.ts";
import { tChannel } from "../../channels/index.ts";
import { isSend } from "../../conversation/index.ts";
import { me } from "../../staff/me.ts";
import { request } from "../../transport/index.ts";
import { AttachedFile } from "../responses/AttachedFile.tsx";
import { Responses } from "../responses/Responses.tsx";
import { RESPONSES_ID, useSearch } from "../responses/search.ts";
import { sendFiles } from "../sheet/reply.ts";
import type { Desk } from "../state/desk.ts";
import { isNarrow } from "../state/view.ts";
import type { Draft } from "./draft.ts";
import { EmailBox } from "./EmailBox.tsx";
import { tEmail } from "./i18n.ts";
import { emailOf, sendsWhole, sendWhole } from "./send.ts";
import { keepUntilSent } from "./sent.ts";

interface EditorProps {
  draft: Draft;
  label: string;
  /** The email channel. Empty for any other message, which has only text. */
  channel: string;
  /** The closed conversation that is answered. */
  session?: string;
  customer: string;
  takesFocus?: boolean | undefined;
  isBusy: boolean;
  /** The recipients. */
  children?: ComponentChildren;
}

export function Editor({ draft, label, channel, session = "", customer, takesFocus, isBusy, children }: EditorProps) {
  const id = useId();
  const { text, file } = draft;
  const { finder, list, onKey } = useSearch(session, draft, { isOn: !!channel, channel: session ? "" : channel });
  const found = finder.found.value;
  const onKeyDown = (key: KeyboardEvent) => {
    if (onKey(key) || !isSend(key) || !key.altKey) return;
    key.preventDefault();
    (key.target as Element).closest("form")?.requestSubmit();
  };
  return (
    <div class="labelled editor">
      <span class="label">{label}</span>
      <div class="composer">
        {children}
        {channel ? (
          <EmailBox
            {...{ draft, channel, id, label }}
            hint={isNarrow() ? "" : tChannel("email.hint")}
            isReply={!!session}
            isSending={isBusy}
            takesFocus={() => !!takesFocus}
            list={list.activeId ? { id: RESPONSES_ID, row: list.activeId } : undefined}
            onKey={onKeyDown}
          />
        ) : (
          <textarea
            aria-label={label}
            dir="auto"
            rows={4}
            readOnly={isBusy}
            required
            value={text.value}
            onInput={({ currentTarget }) => (text.value = currentTarget.value)}
            onKeyDown={onKeyDown}
          />
        )}
        {channel && <AttachedFile file={file} />}
      </div>
      {found && <Responses found={found} list={list} customer={customer} channel={null} />}
    </div>
  );
}

interface StartRequest {
  route: Route<"staff">;
  session?: string;
  /** The email channel, or empty. */
  channel: string;
  /** The userdata of the conversation that is answered. */
  data?: Readonly<Record<string, string>>;
  /** The request, except for the draft's text. */
  fields: WholeEmail & { template?: unknown };
}

/** Sends the draft, and resolves to the conversation that this starts. */
export async function startConversation(
  desk: Desk,
  draft: Draft,
  { route, session = "", channel, data, fields }: StartRequest,
): Promise<string> {
  if (draft.isEmpty && !fields.template && !fields.forward) throw tEmail("empty");
  const whole = await sendsWhole(channel);
  const body = fields.template ? fields : { text: draft.text.value.trim(), ...fields };
  const started = (await (whole
    ? sendWhole(route, session, draft, { ...emailOf(draft, data), ...fields })
    : request(route, { token: me.peek()?.token, path: { session }, header: draft.idempotencyHeader(body), body }))) as {
    session: string;
  };
  const conversation = desk.open(started.session, "own");
  if (channel) keepUntilSent(conversation, { after: 0, parts: draft.parts, scope: fields.forward ? draft.scope : undefined });
  if (channel && !whole) void sendFiles(conversation, draft);
  draft.clear();
  return started.session;
}
