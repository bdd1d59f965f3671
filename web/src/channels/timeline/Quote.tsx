/** The message that another one quotes, on one line. */

import { type ConversationModel, messageText, nameOf } from "../../conversation/index.ts";
import { tChannel } from "../i18n.ts";
import { describeMessaging } from "./describe.ts";
import { viewOf } from "./view.ts";

import "./timeline.css";

export function Quote({ model, seq }: { model: ConversationModel; seq: number }) {
  const { bySeq, amendments } = viewOf(model).value;
  const quoted = bySeq.get(seq);
  const shown = quoted?.type === "attachment_pending" ? (amendments.get(seq)?.file ?? quoted) : quoted;
  const party = model.party(quoted?.by);
  return (
    <blockquote class="quote">
      <span class="unseen">{tChannel("quote.label")} </span>
      {party?.nick && <b>{nameOf(party)}</b>}
      <span class="cut" dir="auto">
        {(shown && (messageText(shown) ?? describeMessaging(shown, model))) ?? tChannel("quote.missing")}
      </span>
    </blockquote>
  );
}
