/** What staff can still do in a closed conversation without writing to the customer. */

import { useRef } from "preact/hooks";
import { importedData } from "../../channels/timeline/imported.ts";
import { staffErrorText } from "../../i18n/staff/errors.ts";
import { callStaff, retryStaff } from "../../staff/index.ts";
import { ErrorLine, FormDialog } from "../../staff/parts/FormDialog.tsx";
import { useAction } from "../../staff/requests.ts";
import { uid } from "../../transport/index.ts";
import { Button, EditIcon, Field } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";
import { tInbox as t } from "../inbox/i18n.ts";
import type { Conversation } from "../state/conversation.ts";
import type { Desk } from "../state/desk.ts";

import "./corrections.css";

export function AfterClose({ desk, conversation }: { desk: Desk; conversation: Conversation }) {
  const { session } = conversation;
  const { busy, error, run } = useAction((problem) =>
    problem.code === "session_open" ? tDesk("followUp.session_open") : staffErrorText(problem),
  );
  const key = useRef(uid());
  const reopen = async () => {
    const header = { "Idempotency-Key": key.current };
    const next = await callStaff("POST /v1/records/{session}/reopen", { path: { session }, header, body: {} });
    desk.showAssigned(next.session, session);
  };
  return (
    <div class="after-close row">
      <ErrorLine text={error.value} />
      <Button bare small icon={EditIcon} onClick={() => (conversation.dialog.value = "note")}>
        {t("note.add")}
      </Button>
      {!desk.onlySession && !conversation.facts.value.mergedInto && !importedData(conversation.model.events.value) && (
        <Button bare small disabled={busy.value} onClick={() => void run(reopen)}>
          {t("reopen.silently")}
        </Button>
      )}
      {conversation.dialog.value === "note" && (
        <NoteDialog conversation={conversation} onClose={() => (conversation.dialog.value = null)} />
      )}
    </div>
  );
}

function NoteDialog({ conversation, onClose }: { conversation: Conversation; onClose: () => void }) {
  const { busy, error, run } = useAction();
  const text = conversation.draft("staff");
  const add = async () => {
    const body = { id: uid(), text: text.value.trim() };
    await retryStaff("POST /v1/sessions/{session}/notes", { path: { session: conversation.session }, body });
    text.value = "";
    await conversation.readLateEvents();
    onClose();
  };
  return (
    <FormDialog
      title={t("note.add")}
      action={t("note.add")}
      disabled={busy.value || !text.value.trim()}
      error={error.value}
      onSubmit={() => void run(add)}
      onClose={onClose}
    >
      <Field
        label={t("note.text")}
        lines={4}
        dir="auto"
        value={text.value}
        onInput={({ currentTarget }) => (text.value = currentTarget.value)}
      />
    </FormDialog>
  );
}
