/** The list above the composer, and beside it how the customer will see the chosen one. */

import { useEffect, useRef } from "preact/hooks";
import type { SessionChannel, StandardResponse } from "../../api/index.ts";
import { FallbackPreview, fallbackOf } from "../../channels/index.ts";
import { ContentView, introText, Text } from "../../conversation/index.ts";
import { tDesk } from "../i18n.ts";
import { FileName } from "./Attached.tsx";
import type { Finder } from "./finder.ts";

import "./responses.css";

export const RESPONSES = "responses";

interface ResponsesProps {
  finder: Finder;
  customer: string;
  /** Null for a web chat. */
  channel: SessionChannel | null;
  onTake: () => void;
}

export function Responses({ finder, customer, channel, onTake }: ResponsesProps) {
  const list = useRef<HTMLDivElement>(null);
  const found = finder.found.value;
  const at = finder.at.value;
  useEffect(() => list.current?.querySelector('[aria-selected="true"]')?.scrollIntoView({ block: "nearest" }), [at]);
  if (!found) return null;
  const chosen = found[at];
  return (
    <div class="responses">
      <div id={RESPONSES} ref={list} role="listbox" aria-label={tDesk("responses.title")} class="found">
        {found.map((one, row) => (
          // biome-ignore lint/a11y/useKeyWithClickEvents: the composer has the keys.
          <div
            key={one.name}
            id={`${RESPONSES}-${row}`}
            class="response"
            role="option"
            tabIndex={-1}
            aria-selected={row === at}
            onPointerMove={() => (finder.at.value = row)}
            // The composer keeps the focus.
            onPointerDown={(press) => press.preventDefault()}
            onClick={onTake}
          >
            <b class="cut" dir="auto">
              {one.shortcut ?? one.name}
            </b>
            <span class="cut soft" dir="auto">
              {one.text}
            </span>
          </div>
        ))}
        {!found.length && <p class="soft">{tDesk("responses.none")}</p>}
      </div>
      {chosen && <Preview one={chosen} customer={customer} channel={channel} />}
    </div>
  );
}

function Preview({
  one: { text, content, file },
  customer,
  channel,
}: { one: StandardResponse } & Pick<ResponsesProps, "customer" | "channel">) {
  const isReplaced = channel?.capabilities && fallbackOf(text, content, channel.capabilities);
  return (
    <div class="preview">
      <p class="small-text soft">{tDesk("responses.seen", { name: customer })}</p>
      {!isReplaced && (
        <div class="message mine last">
          <div class="what">
            <Text text={content ? introText(text, content) : text} markdown={!channel} />
            {content && <ContentView content={content} />}
            {file && <FileName name={file} />}
          </div>
        </div>
      )}
      {channel && <FallbackPreview channel={channel} text={text} content={content} hasFile={!!file} />}
      <p class="small-text soft how">
        <kbd>↑</kbd> <kbd>↓</kbd> {tDesk("commands.choose")} <kbd>Enter</kbd> {tDesk("responses.take")}
      </p>
    </div>
  );
}
