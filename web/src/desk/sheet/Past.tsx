/** An earlier conversation, read in place of the present one. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { type Talk, Timeline } from "../../conversation/index.ts";
import { whisperTo } from "../../conversation/staff.ts";
import { day } from "../../i18n/index.ts";
import { refusedStaff } from "../../i18n/staff/errors.ts";
import { serviceTitle } from "../../staff/choices.ts";
import { authorOf } from "../../staff/describe.ts";
import { type Head, readRecord } from "../../staff/record.ts";
import { Problem } from "../../transport/index.ts";
import { Button } from "../../ui/index.tsx";
import { sayDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";
import { tellDesk } from "./describe.ts";

export function Past({ one, past }: { one: Conversation; past: Head }) {
  const talk = useSignal<Talk | null>(null);
  const trouble = useSignal("");
  useEffect(() => {
    readRecord(past.session, one.session).then(
      (read) => (talk.value = read),
      (problem) => (trouble.value = problem instanceof Problem ? refusedStaff(problem.refusal) : String(problem)),
    );
    return () => talk.peek()?.erase();
  }, [past.session]);
  return (
    <>
      <p class="notice quiet">
        <span class="grow">{sayDesk("past.title", { service: serviceTitle(past.service), day: day(past.started) })}</span>
        <Button low onClick={() => (one.past.value = null)}>
          {sayDesk("past.back")}
        </Button>
      </p>
      {talk.value ? (
        <Timeline talk={talk.value} tell={tellDesk} author={authorOf} whisper={(row, of) => whisperTo(row.event, of)} />
      ) : (
        <p class="roll waits" role="status">
          {trouble.value || sayDesk("past.loads")}
        </p>
      )}
    </>
  );
}
