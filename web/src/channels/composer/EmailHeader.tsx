/** The recipients and subject of a reply by email. */

import type { ComponentChildren } from "preact";
import type { SessionChannel } from "../../api/index.ts";
import type { ConversationModel } from "../../conversation/index.ts";
import { isolate } from "../../i18n/index.ts";
import { inboxAddress } from "../../staff/index.ts";
import { bareAddress, CC, CONTINUES, FORWARDED_TO, isUnverified, SUBJECT } from "../email.ts";
import { tChannel } from "../i18n.ts";

import "../channels.css";

interface EmailHeaderProps {
  model: ConversationModel;
  channel: SessionChannel | null;
  data: Readonly<Record<string, string>>;
  /** The Cc and Bcc fields. */
  children?: ComponentChildren;
}

/** A web customer's reply to a resume email can have Cc recipients too. */
export function EmailHeader({ model, channel, data, children }: EmailHeaderProps) {
  const address = channel?.kind === "email" ? channel.address : "";
  const [subject, cc] = [data[SUBJECT], data[CC]];
  const { value: events } = model.events;
  const isFirst = events[0]?.by_staff && !events.some((event) => event.type === "message" && event.email);
  const source = channel?.forwarded_from ?? data[CONTINUES];
  return (
    <div class="channel-status email-header">
      {address && <span class="cut">{tChannel("email.to", { address: isolate(bareAddress(address)) })}</span>}
      {address && subject && (
        <span class="cut" title={subject}>
          {tChannel("email.subject", { subject: (isFirst && channel?.cc ? "" : "Re: ") + isolate(subject) })}
        </span>
      )}
      {source && <a href={inboxAddress({ open: source })}>{tChannel("email.source")}</a>}
      {data[FORWARDED_TO] && <a href={inboxAddress({ open: data[FORWARDED_TO] })}>{tChannel("email.copy")}</a>}
      {isUnverified(address) && <span class="caution">{tChannel("email.unverified")}</span>}
      {children}
      {cc && !channel?.cc && (
        <span class="caution cut" title={cc}>
          {tChannel("email.cc", { addresses: isolate(cc) })}
        </span>
      )}
    </div>
  );
}
