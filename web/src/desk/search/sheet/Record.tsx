/** A conversation's figures, and its export, redaction and erasure. */

import { RedactDataMenu } from "../../../channels/index.ts";
import { isSample } from "../../../channels/timeline/sample.ts";
import { PrivacyMenu } from "../../../contacts/index.ts";
import { isolate } from "../../../i18n/index.ts";
import { agentName, resultName } from "../../../staff/choices.ts";
import { waitTime } from "../../../staff/index.ts";
import { ErrorLine } from "../../../staff/parts/FormDialog.tsx";
import { Menu } from "../../../staff/parts/Menu.tsx";
import { useAction } from "../../../staff/requests.ts";
import { Button, DownloadIcon } from "../../../ui/index.tsx";
import type { Conversation } from "../../state/conversation.ts";
import { tHistory } from "../i18n.ts";
import { saveTranscript } from "../save.ts";
import { type Sum, sum } from "./sum.ts";

export function RecordDetails({ one: { session, model, facts } }: { one: Conversation }) {
  const { error, run } = useAction();
  return (
    <section class="record">
      <h2>
        {tHistory("sheet.title")}
        {isSample(model.events.value) && <span class="chip sample">{tHistory("sample")}</span>}
      </h2>
      {facts.value.isClosed && <Figures all={sum(model.events.value)} />}
      <div class="contact-actions">
        <Menu label={tHistory("save.title")} icon={DownloadIcon} worded>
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

export function Figures({ all }: { all: Sum }) {
  const names = (list: string[]) => list.map((agent) => isolate(agentName(agent))).join(", ");
  const [agents, coaches] = [names(all.agents), names(all.coaches)];
  const rows = [
    [tHistory("sum.waited"), all.waited !== null && waitTime(all.waited)],
    [tHistory("sum.talked"), all.talked !== null && waitTime(all.talked)],
    [tHistory("sum.result"), resultName(all.result)],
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
