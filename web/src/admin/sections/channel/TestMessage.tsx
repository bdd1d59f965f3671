/** Waits for the admin's test message, and follows the reply to its receipt. */

import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import type { ChannelTest } from "../../../api/index.ts";
import { callStaff } from "../../../staff/index.ts";
import { useResource } from "../../../staff/requests.ts";
import { Button } from "../../../ui/index.tsx";
import { Copyable } from "../../parts/Copy.tsx";
import { Loaded } from "../../parts/Loaded.tsx";
import { Notice } from "../../parts/Notice.tsx";
import { poll } from "../../parts/poll.ts";
import { Advice } from "./Advice.tsx";
import { CheckLine } from "./Connect.tsx";
import { tChannel as t } from "./i18n.ts";

const POLL_MS = 1000;
/** A page that is left open stops asking after about ten minutes. */
const POLLS_MAX = 600;

interface TestProps {
  name: string;
  isEmail: boolean;
}

export function TestMessage(props: TestProps) {
  const runs = useSignal(0);
  return (
    <>
      <Test key={runs.value} {...props} />
      <Button onClick={() => (runs.value += 1)}>{t("test.again")}</Button>
    </>
  );
}

function Test({ name, isEmail }: TestProps) {
  const started = useRef<{ phrase?: string; since?: number }>({});
  const polls = useSignal(0);
  const test = useResource(async () => {
    const progress = await callStaff("POST /v1/admin/channels/{name}/test", { path: { name }, body: started.current });
    started.current = { phrase: progress.phrase, since: progress.since };
    polls.value += 1;
    return progress;
  }, name);
  const hasExpired = polls.value > POLLS_MAX;
  const isRunning = Boolean(test.data.value?.problem) && !test.problem.value && !hasExpired;
  useEffect(() => (isRunning ? poll(test, POLL_MS) : undefined), [isRunning]);
  return (
    <Loaded resource={test}>
      {(progress) => (
        <>
          <h2>{t(isEmail ? "test.email" : "test.send")}</h2>
          <div class="channel-phrase">
            <Copyable text={progress.phrase} label={t("step.test")} />
          </div>
          <p class="soft">{t("test.help")}</p>
          <Progress isEmail={isEmail} {...progress} failed={progress.failed || hasExpired} />
        </>
      )}
    </Loaded>
  );
}

function Progress({ session, sent, delivered, failed, problem, isEmail }: ChannelTest & { isEmail: boolean }) {
  const fix = (
    <p class="soft">
      <Advice text={problem?.fix ?? ""} /> {isEmail && !session && t("test.emailHint")}
    </p>
  );
  return (
    <>
      <div class="admin-rows" role="status">
        {session && <CheckLine state="passed">{t("test.received")}</CheckLine>}
        {sent && <CheckLine state="passed">{t("test.sent")}</CheckLine>}
        {delivered && <CheckLine state="passed">{t("test.delivered")}</CheckLine>}
        {problem && !failed && (
          <CheckLine state="pending">{t(sent ? "test.delivering" : session ? "test.sending" : "test.waiting")}</CheckLine>
        )}
        {problem && failed && (
          <CheckLine state="failed">
            <Advice text={problem.text} />
            {fix}
          </CheckLine>
        )}
        {!problem && (
          <Notice>
            <b>{t("test.passed")}</b> {!delivered && t("test.noReceipts")}
          </Notice>
        )}
      </div>
      {problem && !failed && (
        <details>
          <summary>{t("test.stuck")}</summary>
          {fix}
        </details>
      )}
    </>
  );
}
