/** The icon and title of a messaging channel. */

import { channelOf, channelTitle } from "../staff/choices.ts";
import { BubbleIcon, CameraIcon, type Icon, MailIcon, PhoneIcon, PlaneIcon, SmsIcon, WebIcon } from "../ui/index.tsx";

import "./channels.css";

const ICONS = new Map<string | undefined, Icon>([
  ["whatsapp", PhoneIcon],
  ["twilio", SmsIcon],
  ["smpp", SmsIcon],
  ["sms", SmsIcon],
  ["email", MailIcon],
  ["telegram", PlaneIcon],
  ["instagram", CameraIcon],
]);

export const iconOfKind = (kind: string | undefined): Icon => ICONS.get(kind) ?? BubbleIcon;

interface ChannelProps {
  /** Absent or empty for a web chat. */
  channel: string | undefined;
}

export function ChannelIcon({ channel, ...props }: ChannelProps & Parameters<Icon>[0]) {
  const KindIcon = channel ? iconOfKind(channelOf(channel)?.kind ?? channel) : WebIcon;
  return <KindIcon {...props} />;
}

/** Renders nothing for a web chat. `bare` omits the icon, for a row that already starts with it. */
export function ChannelBadge({ channel, bare }: ChannelProps & { bare?: boolean }) {
  if (!channel) return null;
  const title = channelTitle(channel);
  return (
    <span class="channel-badge" title={title}>
      {!bare && <ChannelIcon channel={channel} size="small" />}
      <span class="cut" dir="auto">
        {title}
      </span>
    </span>
  );
}
