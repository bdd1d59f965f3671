/** What a composer shows about its channel: why it is closed, what is left, and what the customer will get. */

import type { Content, SessionChannel } from "../../api/index.ts";
import { fullTime, isolate } from "../../i18n/index.ts";
import { now } from "../../staff/time.ts";
import { Button, ClockIcon, WarningIcon } from "../../ui/index.tsx";
import { tChannel } from "../i18n.ts";
import { fallbackOf } from "./fallback.ts";
import { type Obstacle, timeLeft } from "./limits.ts";
import { textOnChannel } from "./markup.ts";
import { characterName, isSms, smsLength } from "./sms.ts";

import "../channels.css";

/** `onTemplate` is absent if the channel has no templates. */
export function ChannelNotice({ obstacle, onTemplate }: { obstacle: Obstacle; onTemplate: (() => void) | undefined }) {
  const isOptedOut = obstacle === "optedOut";
  return (
    <div class="channel-notice" role="status">
      {isOptedOut ? <WarningIcon /> : <ClockIcon />}
      <p>
        {isOptedOut ? (
          tChannel("closed.optedOut")
        ) : (
          <>
            <b>{tChannel(`closed.${obstacle}`)}</b> {tChannel(onTemplate ? "closed.useTemplate" : "closed.wait")}
          </>
        )}
      </p>
      {!isOptedOut && onTemplate && (
        <Button small onClick={onTemplate}>
          {tChannel("template.choose")}
        </Button>
      )}
    </div>
  );
}

interface MessageProps {
  channel: SessionChannel;
  text: string;
  content?: Content | undefined;
}

/** The time and messages that are left, and the length of an SMS. */
export function ChannelStatus({ channel, text: typed, content }: MessageProps) {
  const { window, quota, kind, capabilities } = channel;
  const text = textOnChannel(typed, kind);
  const closesAt = window?.closes_at;
  const left = closesAt && timeLeft(closesAt, now.value);
  return (
    <p class="channel-status">
      {closesAt && left && (
        <span class={left.unit === "minutes" ? "running-out" : ""} title={fullTime(closesAt)}>
          {tChannel(`window.${left.unit}`, { count: left.count })}
        </span>
      )}
      {quota && <span class={quota.left <= 1 ? "running-out" : ""}>{tChannel("window.quota", quota)}</span>}
      {isSms(kind) && <SmsCount text={(capabilities && fallbackOf(text, content, capabilities)?.text) ?? text} />}
    </p>
  );
}

export function SmsCount({ text }: { text: string }) {
  if (!text.trim()) return null;
  const { segments, ucs2Character: forcesUcs2 } = smsLength(text.trim());
  return (
    <>
      <span>{tChannel("sms.segments", { count: segments })}</span>
      {forcesUcs2 && <span>{tChannel("sms.ucs2", { character: isolate(characterName(forcesUcs2)) })}</span>}
    </>
  );
}

/** Renders nothing if the channel displays the message as it is. */
export function FallbackPreview({ channel, text: typed, content, hasFile }: MessageProps & { hasFile: boolean }) {
  const { capabilities, kind } = channel;
  const text = textOnChannel(typed, kind);
  const converted = text === typed ? null : { kind: kind === "whatsapp" ? ("markup" as const) : ("plain" as const), text };
  const fallback = (capabilities && fallbackOf(text, content, capabilities)) ?? converted;
  return (
    <>
      {fallback && (
        <figure class="channel-preview">
          <figcaption>{tChannel(`fallback.${fallback.kind}`)}</figcaption>
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be reachable by keyboard. */}
          <p dir="auto" tabIndex={0}>
            {fallback.text}
          </p>
        </figure>
      )}
      {hasFile && capabilities?.files.length === 0 && <p class="channel-status">{tChannel("fallback.file")}</p>}
    </>
  );
}
