/** A parked conversation, which can be read without resuming it. */

import type { WorkbinItem } from "../../api/index.ts";
import { ChannelBadge } from "../../channels/index.ts";
import { dayAndTime } from "../../i18n/index.ts";
import { serviceTitle } from "../../staff/choices.ts";
import { customerName } from "../../staff/customerName.ts";
import { Button } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";
import { Transcript } from "../sheet/Past.tsx";
import type { Desk } from "../state/desk.ts";

export function Preview({ desk, entry }: { desk: Desk; entry: WorkbinItem }) {
  const latest = desk.workbins.find(entry.session);
  const { session, nick, service, due, unread, head } = latest ?? entry;
  const name = customerName(nick, session);
  const status = unread ? tDesk("workbin.attention") : tDesk("done.parked", { due: dayAndTime(due) });
  return (
    <section class="sheet wide preview-sheet" aria-label={tDesk("sheet.title", { name })}>
      <header>
        <h2 class="cut" dir="auto">
          {name}
        </h2>
        <ChannelBadge channel={head.channel} />
        <span class="soft cut grow">{serviceTitle(service)}</span>
      </header>
      <Transcript key={head.last_activity} session={session} />
      <div class="done row">
        <span class="grow">{latest ? status : tDesk("workbin.gone")}</span>
        {latest && (
          <Button primary disabled={desk.pulling.value.has(session)} onClick={() => void desk.pull(session)}>
            {tDesk("workbin.resume")}
          </Button>
        )}
        <Button onClick={() => desk.choose(desk.near(0) ?? null, false)}>{tDesk("done.close")}</Button>
      </div>
    </section>
  );
}
