/** Merges an email conversation into another open one of the same contact. */

import { useSignal } from "@preact/signals";
import { useRef } from "preact/hooks";
import type { InboxEntry } from "../../api/index.ts";
import { isUnverified } from "../../channels/email.ts";
import { bareAddress, readChannel } from "../../channels/index.ts";
import { isolate } from "../../i18n/index.ts";
import { serviceTitle } from "../../staff/choices.ts";
import { callStaff, retryStaff } from "../../staff/index.ts";
import { FormDialog, Option } from "../../staff/parts/FormDialog.tsx";
import { problemText, useAction, useResource } from "../../staff/requests.ts";
import { uid } from "../../transport/index.ts";
import { tInbox as t } from "../inbox/i18n.ts";
import type { Conversation } from "../state/conversation.ts";
import type { Desk } from "../state/desk.ts";

import "./corrections.css";

const TARGETS_MAX = 50;

/** The contact's other open conversations on this channel, except forwards, which cannot be merged. */
async function readTargets({ session, facts }: Conversation): Promise<InboxEntry[]> {
  const { entries } = await callStaff("GET /v1/inbox", { query: { contact_of: session, limit: TARGETS_MAX } });
  const others = entries.filter((other) => other.channel === facts.peek().channel);
  const channels = await Promise.all(others.map((other) => readChannel(other.session).catch(() => null)));
  return others.filter((_, at) => !channels[at]?.forwarded_from);
}

function addressLabel(address: string): string {
  const bare = isolate(bareAddress(address));
  return isUnverified(address) ? t("merge.unverified", { address: bare }) : bare;
}

interface MergeProps {
  desk: Desk;
  conversation: Conversation;
  /** The address of its customer. */
  address: string;
  onClose: () => void;
}

export function MergeDialog({ desk, conversation, address, onClose }: MergeProps) {
  const { session } = conversation;
  const { busy, error, run } = useAction();
  // The dialog covers whatever arrives while it is open.
  const after = useRef(conversation.lastShown);
  const targets = useResource(() => readTargets(conversation), session);
  const chosen = useSignal("");
  const into = chosen.value || (targets.data.value?.length === 1 && targets.data.value[0]?.session) || "";
  const channel = useResource(async () => (into ? readChannel(into) : null), into);
  const target = channel.data.value?.address;
  const differs = !!target && addressLabel(target) !== addressLabel(address);
  const confirmed = useSignal("");
  const merge = async () => {
    const confirm = differs ? { confirm: [address, target].map(bareAddress) } : {};
    const body = { id: uid(), into, after: after.current, ...confirm };
    await retryStaff("POST /v1/sessions/{session}/merge", { path: { session }, body });
    onClose();
    desk.choose(into);
    desk.lists.refresh();
  };
  const problem = targets.problem.value ?? channel.problem.value;
  return (
    <FormDialog
      title={t("merge.title")}
      action={targets.data.value?.length ? t("merge") : undefined}
      disabled={busy.value || !target || (differs && confirmed.value !== into)}
      error={error.value || (problem ? problemText(problem) : "")}
      onSubmit={() => void run(merge)}
      onClose={onClose}
    >
      <p>{t(targets.data.value?.length === 0 ? "merge.none" : "merge.hint")}</p>
      {!!targets.data.value?.length && (
        <fieldset class="options" aria-label={t("merge.title")}>
          {targets.data.value.map((other) => (
            <Option
              key={other.session}
              name="into"
              value={other.session}
              checked={other.session === into}
              detail={other.preview?.text ?? ""}
              onSelect={() => (chosen.value = other.session)}
            >
              {other.subject ?? serviceTitle(other.service)}
            </Option>
          ))}
        </fieldset>
      )}
      {differs && (
        <label class="merge-confirm">
          <input
            type="checkbox"
            checked={confirmed.value === into}
            onChange={({ currentTarget }) => (confirmed.value = currentTarget.checked ? into : "")}
          />
          {t("merge.confirm", { source: addressLabel(address), target: addressLabel(target) })}
        </label>
      )}
    </FormDialog>
  );
}
