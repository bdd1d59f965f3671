/** The list of standard responses above the composer, with a preview of the active one. */

import type { SessionChannel, StandardResponse } from "../../api/index.ts";
import { FallbackPreview, fallbackOf } from "../../channels/index.ts";
import { ContentView, introText, Text } from "../../conversation/index.ts";
import { tMacro } from "../../staff/macros/i18n.ts";
import { stepLabel, stepsOf } from "../../staff/macros/steps.ts";
import type { Suggestions } from "../../staff/parts/suggestions.ts";
import { tDesk } from "../i18n.ts";
import { FileName } from "./AttachedFile.tsx";
import { RESPONSES_ID } from "./search.ts";

import "./responses.css";

interface ResponsesProps {
  found: readonly StandardResponse[];
  list: Suggestions;
  customer: string;
  /** Null for a web chat. */
  channel: SessionChannel | null;
  /** Whether the composer takes the steps of a macro. Otherwise only its text is offered. */
  hasSteps?: boolean;
}

const stepList = ({ effects }: StandardResponse) => stepsOf(effects).map(stepLabel).join(" · ");

export function Responses({ found, list, customer, channel, hasSteps }: ResponsesProps) {
  const chosen = found[list.active];
  return (
    <div class="responses">
      <div id={RESPONSES_ID} role="listbox" aria-label={tDesk("responses.title")} class="found">
        {found.map((response, row) => (
          <div key={response.name} class="response" {...list.option(row)}>
            <b class="cut" dir="auto">
              {response.shortcut ?? response.name}
            </b>
            <span class="cut soft" dir="auto">
              {response.text || (hasSteps && stepList(response))}
            </span>
          </div>
        ))}
        {!found.length && <p class="soft">{tDesk("responses.none")}</p>}
      </div>
      {chosen && (
        <Preview response={hasSteps ? chosen : { ...chosen, effects: undefined }} customer={customer} channel={channel} />
      )}
    </div>
  );
}

function Preview({ response, customer, channel }: { response: StandardResponse } & Pick<ResponsesProps, "customer" | "channel">) {
  const { text, content, file, effects } = response;
  const isReplaced = channel?.capabilities && fallbackOf(text, content, channel.capabilities);
  return (
    <div class="preview">
      {text && <p class="small-text soft">{tDesk("responses.seen", { name: customer })}</p>}
      {text && !isReplaced && (
        <div class="message mine last">
          <div class="what">
            <Text text={content ? introText(text, content) : text} markdown={!channel || channel.kind === "email"} />
            {content && <ContentView content={content} />}
            {file && <FileName name={file} />}
          </div>
        </div>
      )}
      {channel && <FallbackPreview channel={channel} text={text} content={content} hasFile={!!file} />}
      {effects && <p class="small-text">{`${tMacro("macro.also")} ${stepList(response)}`}</p>}
      <p class="small-text soft how">
        <kbd>↑</kbd> <kbd>↓</kbd> {tDesk("commands.choose")} <kbd>Enter</kbd> {tDesk("responses.take")}
      </p>
    </div>
  );
}
