/** Sets or ends the agent's own absence. */

import { colleague, loadChoices } from "../../staff/choices.ts";
import { awayText } from "../../staff/colleagues.tsx";
import { retryStaff } from "../../staff/index.ts";
import { FormDialog } from "../../staff/parts/FormDialog.tsx";
import { useAction } from "../../staff/requests.ts";
import { clock } from "../../transport/index.ts";
import { Button, Field } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";
import { localInputValue } from "../parking/presets.ts";

const DAY_MS = 86_400_000;

const localDay = (at: number): string => localInputValue(at).slice(0, "2027-03-01".length);

export function AwayDialog({ agent, onClose }: { agent: string; onClose: () => void }) {
  const { busy, error, run } = useAction();
  const own = colleague(agent);
  const current = own && awayText(own) ? own.away_until : undefined;
  const save = (until: string | null) =>
    run(async () => {
      await retryStaff("PUT /v1/agents/me/away", { body: { until } });
      await loadChoices();
      onClose();
    });
  return (
    <FormDialog
      title={tDesk("away.title")}
      action={tDesk("away.save")}
      disabled={busy.value}
      error={error.value}
      onSubmit={(fields) => void save(new Date(`${fields.get("until")}T00:00`).toISOString())}
      onClose={onClose}
    >
      <p>{tDesk("away.hint")}</p>
      <Field
        name="until"
        type="date"
        required
        label={tDesk("away.day")}
        min={localDay(clock.now() + DAY_MS)}
        max="9999-12-30"
        defaultValue={current ? localDay(Date.parse(current)) : ""}
      />
      {current && (
        <Button disabled={busy.value} onClick={() => void save(null)}>
          {tDesk("away.end")}
        </Button>
      )}
    </FormDialog>
  );
}
