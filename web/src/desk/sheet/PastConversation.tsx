/** An earlier conversation, shown in place of the current one. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { RecordHead } from "../../api/index.ts";
import { StaffTimeline } from "../../channels/index.ts";
import type { ConversationModel } from "../../conversation/index.ts";
import { day } from "../../i18n/index.ts";
import { staffErrorText } from "../../i18n/staff/errors.ts";
import { serviceTitle } from "../../staff/choices.ts";
import { readRecord } from "../../staff/record.ts";
import { Problem } from "../../transport/index.ts";
import { Button } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";
import { describeOnDesk } from "./describe.ts";

export function PastConversation({ conversation, past }: { conversation: Conversation; past: RecordHead }) {
  return (
    <>
      <p class="notice quiet">
        <span class="grow">{tDesk("past.title", { service: serviceTitle(past.service), day: day(past.started) })}</span>
        <Button small onClick={() => (conversation.past.value = null)}>
          {tDesk("past.back")}
        </Button>
      </p>
      <Transcript key={past.session} session={past.session} through={conversation.through} />
    </>
  );
}

function Transcript({ session, through }: { session: string; through?: string }) {
  const model = useSignal<ConversationModel | null>(null);
  const error = useSignal("");
  useEffect(() => {
    readRecord(session, through).then(
      (read) => (model.value = read),
      (problem) => (error.value = problem instanceof Problem ? staffErrorText(problem.details) : String(problem)),
    );
    return () => model.peek()?.dispose();
  }, [session]);
  return model.value ? (
    <StaffTimeline model={model.value} describe={describeOnDesk} through={through} />
  ) : (
    <p class="roll waits" role="status">
      {error.value || tDesk("past.loads")}
    </p>
  );
}
