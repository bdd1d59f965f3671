/** An earlier conversation, read in place of the present one. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { Problem } from "../../link/index.ts";
import { Button } from "../../look/index.tsx";
import { serviceTitle } from "../../staff/choices.ts";
import { type Head, readRecord } from "../../staff/record.ts";
import { authorOf } from "../../staff/tell.ts";
import { type Talk, Timeline } from "../../talk/index.ts";
import { whisperTo } from "../../talk/staff.ts";
import { day } from "../../words/index.ts";
import { refusedStaff } from "../../words/staff/refused.ts";
import type { Conversation } from "../state/conversation.ts";
import { sayDesk } from "../words.ts";
import { tellDesk } from "./tell.ts";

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
