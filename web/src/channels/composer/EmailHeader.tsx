/** The recipient and subject of a reply by email, and who will not get it. */

import type { SessionChannel } from "../../api/index.ts";
import { isolate } from "../../i18n/index.ts";
import { bareAddress, CC, isUnverified, SUBJECT } from "../email.ts";
import { tChannel } from "../i18n.ts";

import "../channels.css";

/** A web customer's reply to a resume email can have Cc recipients too. */
export function EmailHeader({ channel, data }: { channel: SessionChannel | null; data: Readonly<Record<string, string>> }) {
  const address = channel?.kind === "email" ? channel.address : "";
  const [subject, cc] = [data[SUBJECT], data[CC]];
  return (
    <p class="channel-status email-header">
      {address && <span class="cut">{tChannel("email.to", { address: isolate(bareAddress(address)) })}</span>}
      {address && subject && (
        <span class="cut" title={subject}>
          {tChannel("email.subject", { subject: `Re: ${isolate(subject)}` })}
        </span>
      )}
      {isUnverified(address) && <span class="caution">{tChannel("email.unverified")}</span>}
      {cc && (
        <span class="caution cut" title={cc}>
          {tChannel("email.cc", { addresses: isolate(cc) })}
        </span>
      )}
    </p>
  );
}
