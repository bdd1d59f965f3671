/** One conversation from its first word on, with what it came to. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { RecordHead } from "../../api/index.ts";
import { ChannelBadge, RedactDataMenu, redactionCount, StaffTimeline } from "../../channels/index.ts";
import { isSample } from "../../channels/timeline/sample.ts";
import { PrivacyMenu } from "../../contacts/index.ts";
import type { ConversationModel } from "../../conversation/index.ts";
import { clockTime, day, duration, isolate, time } from "../../i18n/index.ts";
import { ask, asked } from "../../staff/address.ts";
import { agentName, hasLevel3, queueTitle, resultName, serviceTitle, tagTitle } from "../../staff/choices.ts";
import { servesCustomers, way } from "../../staff/Frame.tsx";
import { callStaff, isSupervisor } from "../../staff/index.ts";
import { Menu } from "../../staff/parts/Menu.tsx";
import { readRecord } from "../../staff/record.ts";
import { Problem } from "../../transport/index.ts";
import { Button, DownloadIcon, RightIcon, TrayIcon } from "../../ui/index.tsx";
import { nameOf } from "../finder/Hit.tsx";
import { tHistory } from "../i18n.ts";
import { saveTranscript } from "../save.ts";
import { ContactButton } from "./ContactButton.tsx";
import { MatchSteps, useMatches } from "./Matches.tsx";
import { sum } from "./sum.ts";

interface Read {
  head: RecordHead;
  model: ConversationModel;
  at: number;
  /** Unchanged by the reload that shows the copies of a redacted text, which keeps the scroll position. */
  key: string;
}

export function Sheet({ session }: { session: string }) {
  const read = useSignal<Read | null>(null);
  const trouble = useSignal<"gone" | "erased" | "silent" | null>(null);
  const turn = useSignal(0);
  useEffect(() => {
    let isWanted = session !== "";
    trouble.value = null;
    if (read.peek()?.head.session !== session) read.value = null;
    if (isWanted) {
      Promise.all([callStaff("GET /v1/records/{session}", { path: { session } }), readRecord(session)]).then(
        ([head, model]) => {
          if (isWanted) read.value = { head, model, at: Date.now(), key: `${session} ${turn.peek()}` };
        },
        (problem) => {
          const isSilent = !(problem instanceof Problem) || problem.retryable;
          if (!isWanted) return;
          trouble.value = isSilent ? "silent" : problem.code === "session_erased" ? "erased" : "gone";
          if (!isSilent) read.value = null;
        },
      );
    }
    return () => {
      isWanted = false;
    };
  }, [session, turn.value, redactionCount.value]);
  const again = () => (turn.value += 1);
  const { value } = read;
  return (
    <section class="sheet" aria-label={tHistory("sheet.title")}>
      {value ? (
        <Transcript key={value.key} read={value} onAgain={again} />
      ) : (
        <div class="empty" role="status">
          {session && (
            <Button bare class="back" onClick={() => ask({ session: "" })}>
              {tHistory("sheet.back")}
            </Button>
          )}
          <p>{tHistory(trouble.value ? `sheet.${trouble.value}` : session ? "sheet.loads" : "sheet.choose")}</p>
          {trouble.value === "silent" && <Button onClick={again}>{tHistory("sheet.again")}</Button>}
        </div>
      )}
    </section>
  );
}

function Transcript({ read: { head, model, at }, onAgain }: { read: Read; onAgain: () => void }) {
  const { session, started, queue, service, state } = head;
  const all = sum(model.events.value);
  const name = nameOf(head, all.nick);
  const inbox = way("history", "inbox", false);
  const steps = useMatches(model, asked.value["q"] ?? "");
  const place = queue ? queueTitle(queue) : serviceTitle(service);
  return (
    <>
      <header>
        <Button bare small class="back" iconLabel={tHistory("sheet.back")} onClick={() => ask({ session: "" })}>
          <RightIcon class="back-arrow" />
        </Button>
        <h2 class="cut" dir="auto">
          {name}
        </h2>
        <ChannelBadge channel={head.channel} />
        <span class="soft cut grow">{[place, day(started), time(started)].join(", ")}</span>
        {isSample(model.events.value) && <span class="chip sample">{tHistory("sample")}</span>}
        {hasLevel3() && isSupervisor.value && <ContactButton head={head} name={name} />}
        {servesCustomers() && (
          <a class="button bare small" {...inbox} href={`${inbox.href}/all/${session}`} aria-label={tHistory("sheet.inbox")}>
            <TrayIcon />
            <span class="word">{tHistory("sheet.inbox")}</span>
          </a>
        )}
        <RedactDataMenu model={model} />
        <PrivacyMenu of={{ session }} />
        <Menu label={tHistory("save.title")} icon={DownloadIcon} worded>
          {(["json", "xml"] as const).map((kind) => (
            <Button key={kind} bare onClick={() => void saveTranscript(session, kind).catch(onAgain)}>
              {tHistory("save.one", { kind: kind.toUpperCase() })}
            </Button>
          ))}
        </Menu>
      </header>
      <Figures head={head} all={all} />
      {state !== "closed" && (
        <p class="notice">
          <span class="grow">{tHistory("sheet.open", { time: clockTime(at) })}</span>
          <Button small onClick={onAgain}>
            {tHistory("sheet.reread")}
          </Button>
        </p>
      )}
      <MatchSteps steps={steps} />
      <StaffTimeline model={model} pinned={steps.rows} />
    </>
  );
}

export function Figures({ head, all }: { head: RecordHead; all: ReturnType<typeof sum> }) {
  const names = (list: string[]) => list.map((agent) => isolate(agentName(agent))).join(", ");
  const by = all.coaches.length
    ? tHistory("sum.coached", { agents: names(all.agents), coaches: names(all.coaches) })
    : names(all.agents);
  const person = Object.entries(head.contact).filter(([key]) => key !== "name");
  const rows: [Parameters<typeof tHistory>[0], string][] = [
    ["sum.waited", all.waited === null ? "" : duration(all.waited)],
    ["sum.talked", all.talked === null ? "" : duration(all.talked)],
    ["sum.result", resultName(head.disposition ?? all.result)],
    ["sum.by", by],
    ["sum.tags", (head.tags ?? []).map(tagTitle).join(", ")],
    ["sum.person", person.map(([, value]) => isolate(value)).join(", ")],
  ];
  if (rows.every(([, value]) => !value)) return null;
  return (
    <dl class="figures">
      {rows
        .filter(([, value]) => value)
        .map(([key, value]) => (
          <div key={key}>
            <dt>{tHistory(key)}</dt>
            <dd dir="auto">{value}</dd>
          </div>
        ))}
    </dl>
  );
}
