/** A contact's conversations and other interactions in one list, with open conversations first. */

import { useSignal } from "@preact/signals";
import type { ContactItem, HistoryEntry, RecordHead } from "../../api/index.ts";
import { ChannelBadge, ChannelIcon } from "../../channels/index.ts";
import { LinkedText } from "../../conversation/index.ts";
import { fullTime, isolate, shortDay } from "../../i18n/index.ts";
import { agentName, dispositionTitle, serviceTitle } from "../../staff/choices.ts";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { useAction } from "../../staff/requests.ts";
import { Button, FileIcon, HeadsetIcon, type Icon, MailIcon } from "../../ui/index.tsx";
import { tContact } from "../i18n.ts";
import { labelOf } from "../labels.ts";
import type { ContactModel } from "../model.ts";
import { isOpen, orderHistory } from "../profile.ts";

/** Entries shown before "Show more". */
const COLLAPSED_ENTRIES = 4;

interface HistoryProps {
  contact: ContactModel;
  /** A conversation to omit, because the page shows it. */
  session?: string | undefined;
  /** The conversation that is being read. */
  selected?: string | undefined;
  onOpen: (record: RecordHead) => void;
}

export function History({ contact, session, selected, onOpen }: HistoryProps) {
  const isExpanded = useSignal(false);
  const { busy, error, run } = useAction();
  const { entries = [], cursor = null } = contact.history.data.value ?? {};
  const all = orderHistory(entries, session);
  if (all.length === 0 && !cursor) return null;
  const shown = isExpanded.value ? all : all.slice(0, COLLAPSED_ENTRIES);
  const showMore = () => {
    if (shown.length === all.length) void run(() => contact.loadOlder());
    isExpanded.value = true;
  };
  return (
    <section class="contact-section contact-history">
      <h2>
        {tContact("history.title")}
        <span class="small-text soft">{cursor ? `${all.length}+` : all.length}</span>
      </h2>
      <ul class="past">
        {shown.map((entry) => (
          <li key={entry.record?.session ?? entry.item?.item_id}>
            {entry.record && <Conversation entry={entry} record={entry.record} selected={selected} onOpen={onOpen} />}
            {entry.item && <Item at={entry.at} item={entry.item} />}
          </li>
        ))}
      </ul>
      {(shown.length < all.length || cursor) && (
        <Button bare small disabled={busy.value} onClick={showMore}>
          {tContact("showMore")}
        </Button>
      )}
      <ErrorLine text={error.value} />
    </section>
  );
}

type ConversationProps = { entry: HistoryEntry; record: RecordHead } & Pick<HistoryProps, "selected" | "onOpen">;

function Conversation({ entry, record, selected, onOpen }: ConversationProps) {
  const { session, service, disposition, last_agent: agent, channel, subject } = record;
  const text = [
    subject ? isolate(subject) : serviceTitle(service),
    disposition && dispositionTitle(disposition),
    agent && agentName(agent),
  ]
    .filter(Boolean)
    .join(", ");
  return (
    <button type="button" aria-current={selected === session ? "true" : undefined} title={text} onClick={() => onOpen(record)}>
      <ChannelIcon channel={channel} size="small" />
      <span class="cut">
        {isOpen(entry) && <b>{tContact("history.open")} </b>}
        {!subject && <ChannelBadge channel={channel} bare />} {text}
      </span>
      <ShortDate at={entry.at} />
    </button>
  );
}

const ITEM_ICONS = new Map<string, Icon>([
  ["call", HeadsetIcon],
  ["email", MailIcon],
]);

function Item({ at, item: { kind, title, text, url } }: { at: string; item: ContactItem }) {
  const isExpanded = useSignal(false);
  const KindIcon = ITEM_ICONS.get(kind) ?? FileIcon;
  return (
    <>
      <button type="button" aria-expanded={isExpanded.value} onClick={() => (isExpanded.value = !isExpanded.value)}>
        <KindIcon size="small" />
        <span class="cut" dir="auto">
          {title}
        </span>
        <ShortDate at={at} />
      </button>
      {isExpanded.value && (
        <p class="contact-item" dir="auto">
          <LinkedText text={[`${labelOf(kind)}: ${title}`, text, url].filter(Boolean).join("\n")} />
        </p>
      )}
    </>
  );
}

const ShortDate = ({ at }: { at: string }) => (
  <time dateTime={at} title={fullTime(at)}>
    {shortDay(at)}
  </time>
);
