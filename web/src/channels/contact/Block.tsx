/** Blocks the customer of a conversation, or shows the block with a button that lifts it. */

import { useSignal } from "@preact/signals";
import type { BlockStatus } from "../../api/index.ts";
import { dayAndTime, fullTime, isolate } from "../../i18n/index.ts";
import { callStaff, retryStaff } from "../../staff/me.ts";
import { ErrorLine, FormDialog } from "../../staff/parts/FormDialog.tsx";
import { useAction, useResource } from "../../staff/requests.ts";
import { BlockIcon, Button, Field } from "../../ui/index.tsx";
import { tChannel } from "../i18n.ts";

import "../channels.css";

const DAY_CHOICES = [1, 7, 30, 90, 365];
const DEFAULT_DAYS = 7;

interface BlockProps {
  session: string;
  /** The customer's name. */
  name: string;
  isOnChannel: boolean;
  /** Changes when someone else may have placed a block. */
  revision?: unknown;
}

export function BlockControl({ session, name, isOnChannel, revision }: BlockProps) {
  const path = { session };
  const status = useResource(() => callStaff("GET /v1/sessions/{session}/block", { path }), session, revision);
  const isConfirming = useSignal(false);
  const { busy, error, run } = useAction();
  const change = (request: () => Promise<BlockStatus>) =>
    run(async () => {
      const changed = await request();
      status.cancel();
      status.data.value = changed;
      isConfirming.value = false;
    });
  const setConfirming = (isOpen: boolean) => () => {
    error.value = "";
    isConfirming.value = isOpen;
  };
  const block = (fields: FormData) =>
    change(() => retryStaff("PUT /v1/sessions/{session}/block", { path, body: { for: `${fields.get("days")}d` } }));
  const unblock = () => change(() => retryStaff("DELETE /v1/sessions/{session}/block", { path }));
  if (!status.data.value) return null;
  const { until } = status.data.value;
  return (
    <>
      <div class={until ? "block-control blocked" : "block-control"}>
        {until && (
          <span class="grow" title={fullTime(until)}>
            {tChannel("block.until", { time: dayAndTime(until) })}
          </span>
        )}
        {/* One element for both states, so that it keeps the focus. */}
        <Button small {...(until ? {} : { bare: true, icon: BlockIcon })} onClick={until ? unblock : setConfirming(true)}>
          {tChannel(until ? "block.lift" : "block.open")}
        </Button>
      </div>
      {isConfirming.value ? (
        <FormDialog
          title={tChannel("block.title", { name: isolate(name) })}
          action={tChannel("block.open")}
          disabled={busy.value}
          error={error.value}
          onSubmit={block}
          onClose={setConfirming(false)}
        >
          <p>{tChannel(isOnChannel ? "block.channel" : "block.web")}</p>
          <Duration />
        </FormDialog>
      ) : (
        <ErrorLine text={error.value} />
      )}
    </>
  );
}

function Duration() {
  const days = useSignal(String(DEFAULT_DAYS));
  return (
    <Field
      name="days"
      label={tChannel("block.for")}
      value={days.value}
      choices={DAY_CHOICES.map((count) => ({ value: String(count), label: tChannel("block.days", { count }) }))}
      onChange={({ currentTarget }) => (days.value = currentTarget.value)}
    />
  );
}
