/** The delivery state of one message to a channel. */

import { Button, CheckIcon, ChecksIcon, ClockIcon, CloseIcon, CopyIcon, type Icon, WarningIcon } from "../../ui/index.tsx";
import en from "../i18n/en.ts";
import { tChannel } from "../i18n.ts";
import type { Delivery, Status } from "./delivery.ts";

const ICONS: Record<Status, Icon> = {
  sending: ClockIcon,
  retrying: ClockIcon,
  sent: CheckIcon,
  delivered: ChecksIcon,
  read: ChecksIcon,
  skipped: CloseIcon,
  failed: WarningIcon,
};

interface StatusProps {
  delivery: Delivery;
  /** Whether the channel is known to report neither delivery nor reading. */
  lacksReceipts: boolean;
  /** Whether a message waits before its first attempt, and can be canceled until then. */
  hasSendDelay?: boolean;
  onResend: (() => void) | undefined;
  onCancel: (() => void) | undefined;
}

export function DeliveryStatus({ delivery, lacksReceipts, hasSendDelay, onResend, onCancel }: StatusProps) {
  const { status, reached, reason, code, duplicated, fallback, isBlocked } = delivery;
  const StatusIcon = ICONS[status];
  const isFinal = status === "sent" && lacksReceipts;
  const hasFailed = status === "failed";
  // A later release may send a reason that this page does not know.
  const reasonText = reason && `reason.${reason}` in en ? tChannel(`reason.${reason}`) : "";
  return (
    <>
      {fallback && <span>{tChannel("status.fallback")}</span>}
      {duplicated && reached && (
        <span>
          <CopyIcon size="small" /> {tChannel("status.duplicated")}
        </span>
      )}
      {hasFailed && reached && reached !== "sent" && <span>{tChannel(`status.${reached}`)}</span>}
      <span class={`delivery ${status}`} title={isFinal ? tChannel("status.final") : code && tChannel("status.code", { code })}>
        <StatusIcon size="small" /> {tChannel(`status.${status}`)}
        {reasonText && `${status === "retrying" ? "." : ":"} ${reasonText}`}
        {isFinal && <span class="unseen">. {tChannel("status.final")}</span>}
      </span>
      {hasFailed && onResend && (
        <Button small onClick={onResend}>
          {tChannel("status.resend")}
        </Button>
      )}
      {(status === "retrying" || isBlocked || (hasSendDelay && status === "sending")) && onCancel && (
        <Button small onClick={onCancel}>
          {tChannel("status.cancel")}
        </Button>
      )}
    </>
  );
}
