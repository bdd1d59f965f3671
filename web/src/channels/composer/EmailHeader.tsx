/** The recipients of a reply by email. */

import type { ComponentChildren } from "preact";
import type { SessionChannel } from "../../api/index.ts";
import { isolate } from "../../i18n/index.ts";
import { inboxAddress } from "../../staff/index.ts";
import { bareAddress, CC, CONTINUES, FORWARDED_TO, isUnverified } from "../email.ts";
import { tChannel } from "../i18n.ts";

import "../channels.css";

interface EmailHeaderProps {
  channel: SessionChannel | null;
  data: Readonly<Record<string, string>>;
  /** The Cc and Bcc fields. */
  children?: ComponentChildren;
}

/** A web customer's reply to a resume email can have Cc recipients too. */
export function EmailHeader({ channel, data, children }: EmailHeaderProps) {
  const address = channel?.kind === "email" ? channel.address : "";
  const cc = data[CC];
  const source = channel?.forwarded_from ?? data[CONTINUES];
  return (
    <div class="channel-status email-header">
      {address && <span class="cut">{tChannel("email.to", { address: isolate(bareAddress(address)) })}</span>}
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
