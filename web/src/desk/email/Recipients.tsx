/** The Cc and Bcc addresses of an email, and warnings about who gets it. */

import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import { ASKED_BY, addressesIn, CC, isAddress, REPLY_CC, WRITTEN_TO } from "../../channels/email.ts";
import { tChannel } from "../../channels/index.ts";
import { isolate } from "../../i18n/index.ts";
import { callStaff } from "../../staff/me.ts";
import { Resource } from "../../staff/requests.ts";
import { Button, CloseIcon, PlusIcon } from "../../ui/index.tsx";
import type { Conversation } from "../state/conversation.ts";
import { type Draft, unionAddresses } from "./draft.ts";
import { tEmail } from "./i18n.ts";
import { emailSettings } from "./send.ts";

/** Cc and Bcc together. */
const COPIES_MAX = 10;

const mailboxes = new Resource(() => callStaff("GET /v1/channels", {}));

export function ReplyRecipients({ conversation }: { conversation: Conversation }) {
  const { data, channel } = conversation.facts.value;
  const earlierBcc = conversation.model.events.value.flatMap((event) => ("envelope" in event && event.envelope?.bcc) || []);
  return (
    <Recipients
      draft={conversation.fullDraft("all")}
      channel={channel}
      data={data}
      earlierBcc={earlierBcc}
      isSending={conversation.isSending.value}
    />
  );
}

interface RecipientsProps {
  draft: Draft;
  channel: string;
  to?: string;
  isSending: boolean;
  /** The userdata of the conversation that is answered. */
  data?: Readonly<Record<string, string>>;
  /** The Bcc of its earlier emails. They are offered only as Bcc. */
  earlierBcc?: string[];
}

export function Recipients({ draft, channel, to = "", isSending, data = {}, earlierBcc = [] }: RecipientsProps) {
  const [cc, { bcc = [], typedCc = "", typedBcc = "" }] = [draft.cc(data), draft.options];
  const remaining = COPIES_MAX - cc.length - bcc.length;
  const all = [...addressesIn(to), ...cc, ...bcc].map((address) => address.toLowerCase());
  const isMissing = (address: string) => isAddress(address) && !all.includes(address.toLowerCase());
  const writer = data[ASKED_BY] ?? "";
  const known = [writer, ...addressesIn(data[WRITTEN_TO])];
  const wasHidden = (address: string) => earlierBcc.some((one) => one.toLowerCase() === address.toLowerCase());
  const others = unionAddresses(addressesIn(data[REPLY_CC]), addressesIn(data[CC])).filter(
    (address) => isMissing(address) && !known.includes(address),
  );
  const suggested = others.filter((address) => !wasHidden(address));
  const onCc = (cc: string[]) => isSending || draft.change({ cc });
  const onBcc = (bcc: string[]) => isSending || draft.change({ bcc });
  const shared = { remaining, isSending };
  const hasRecipients = all.length > 0;
  useEffect(() => void (hasRecipients && !mailboxes.data.peek() && mailboxes.load()), [hasRecipients]);
  const ours = mailboxes.data.value?.channels.find(
    (one) => one.name !== channel && all.includes(one.account?.toLowerCase() ?? ""),
  );
  return (
    <>
      <Addresses
        name="Cc"
        label={tChannel("email.addCc")}
        chosen={cc}
        suggested={suggested}
        typed={typedCc}
        onType={(typedCc) => draft.change({ typedCc })}
        onChange={onCc}
        {...shared}
      />
      {emailSettings.value[channel]?.whole && (
        <Addresses
          name="Bcc"
          label={tEmail("addBcc")}
          chosen={bcc}
          suggested={others.filter(wasHidden)}
          typed={typedBcc}
          onType={(typedBcc) => draft.change({ typedBcc })}
          onChange={onBcc}
          {...shared}
        />
      )}
      {isMissing(writer) && (
        <p class="caution" role="status">
          {tEmail("missing", { address: isolate(writer) })}{" "}
          <Button
            small
            disabled={remaining < 1}
            onClick={() => (wasHidden(writer) ? onBcc([...bcc, writer]) : onCc([...cc, writer]))}
          >
            {tEmail(wasHidden(writer) ? "addHidden" : "add")}
          </Button>
        </p>
      )}
      {ours && (
        <p class="caution" role="status">
          {tEmail("ours", { address: isolate(ours.account ?? ""), title: isolate(ours.title) })}
        </p>
      )}
    </>
  );
}

interface AddressesProps {
  name: string;
  label: string;
  chosen: string[];
  suggested?: string[];
  /** How many more addresses are allowed. */
  remaining: number;
  typed: string;
  isSending: boolean;
  onType: (text: string | undefined) => void;
  onChange: (addresses: string[]) => void;
}

function Addresses({ name, label, chosen, suggested = [], remaining, typed, isSending, onType, onChange }: AddressesProps) {
  const field = useRef<HTMLInputElement>(null);
  const added = (text: string) => {
    const all = unionAddresses(chosen, addressesIn(text));
    return all.length <= chosen.length + remaining && all.every(isAddress) ? all : null;
  };
  // Invalid text stays in the field, which then keeps the form from sending.
  useLayoutEffect(() => field.current?.setCustomValidity(typed && !added(typed) ? tChannel("email.badCc") : ""));
  const addTyped = ({ value }: HTMLInputElement) => {
    const all = value && !isSending && added(value);
    if (all && all.length > chosen.length) onChange(all);
    if (all) onType(undefined);
  };
  return (
    <fieldset class="email-cc" aria-label={name}>
      {name}:
      {chosen.map((address) => (
        <span key={address} class="chip">
          <bdi class="cut">{address}</bdi>
          <Button
            bare
            small
            icon={CloseIcon}
            iconLabel={tChannel("email.remove", { address })}
            onClick={() => onChange(chosen.filter((other) => other !== address))}
          />
        </span>
      ))}
      {suggested.slice(0, Math.max(remaining, 0)).map((address) => (
        <Button key={address} bare small icon={PlusIcon} onClick={() => onChange([...chosen, address])}>
          <span class="cut">{tChannel("email.add", { address })}</span>
        </Button>
      ))}
      <input
        ref={field}
        value={typed}
        readOnly={isSending}
        inputMode="email"
        autocomplete="off"
        aria-label={label}
        placeholder={label}
        onInput={({ currentTarget }) => onType(currentTarget.value || undefined)}
        onBlur={({ currentTarget }) => addTyped(currentTarget)}
        onKeyDown={(key) => {
          if (key.key !== "Enter" || key.isComposing) return;
          key.preventDefault();
          addTyped(key.currentTarget);
          key.currentTarget.reportValidity();
        }}
      />
    </fieldset>
  );
}
