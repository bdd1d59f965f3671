/** A conversation's figures, and its export, redaction and erasure. */

import { RedactDataMenu } from "../../../channels/index.ts";
import { isSample } from "../../../channels/timeline/sample.ts";
import { PrivacyMenu } from "../../../contacts/index.ts";
import { isolate } from "../../../i18n/index.ts";
import { agentName, dispositionTitle } from "../../../staff/choices.ts";
import { waitTime } from "../../../staff/index.ts";
import { ErrorLine } from "../../../staff/parts/FormDialog.tsx";
import { Menu } from "../../../staff/parts/Menu.tsx";
import { useAction } from "../../../staff/requests.ts";
import { Button, DownloadIcon } from "../../../ui/index.tsx";
import type { Conversation } from "../../state/conversation.ts";
import { tHistory } from "../i18n.ts";
import { saveTranscript } from "../save.ts";
import { type ConversationSummary, summarize } from "./sum.ts";

export function RecordDetails({ conversation: { session, model, facts } }: { conversation: Conversation }) {
  const { error, run } = useAction();
  return (
    <section class="record">
      <h2>
        {tHistory("sheet.title")}
        {isSample(model.events.value) && <span class="chip sample">{tHistory("sample")}</span>}
      </h2>
      {facts.value.isClosed && <Figures summary={summarize(model.events.value)} />}
      <div class="contact-actions">
        <Menu label={tHistory("save.title")} icon={DownloadIcon} showsLabel>
          {(["json", "xml"] as const).map((kind) => (
            <Button key={kind} bare onClick={() => void run(() => saveTranscript(session, kind))}>
              {tHistory("save.one", { kind: kind.toUpperCase() })}
            </Button>
          ))}
        </Menu>
        <PrivacyMenu of={{ session }} />
        <RedactDataMenu model={model} />
      </div>
      <ErrorLine text={error.value} />
    </section>
  );
}

export function Figures({ summary: all }: { summary: ConversationSummary }) {
  const names = (list: string[]) => list.map((agent) => isolate(agentName(agent))).join(", ");
  const [agents, coaches] = [names(all.agents), names(all.coaches)];
  const rows = [
    [tHistory("sum.waited"), all.waitSeconds !== null && waitTime(all.waitSeconds)],
    [tHistory("sum.talked"), all.talkSeconds !== null && waitTime(all.talkSeconds)],
    [tHistory("sum.result"), dispositionTitle(all.result)],
    [tHistory("sum.by"), coaches ? tHistory("sum.coached", { agents, coaches }) : agents],
  ].filter(([, value]) => value);
  if (rows.length === 0) return null;
  return (
    <dl class="facts figures">
      {rows.map(([label, value]) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd dir="auto">{value}</dd>
        </div>
      ))}
    </dl>
  );
}
