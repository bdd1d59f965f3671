/** The message that another one quotes, on one line. */

import { type ConversationView, messageText, nameOf } from "../../conversation/index.ts";
import { useResource } from "../../staff/requests.ts";
import { tChannel } from "../i18n.ts";
import { describeMessaging } from "./describe.ts";
import { findQuoted } from "./quoted.ts";
import { viewOf } from "./view.ts";

import "./timeline.css";

export function Quote({ model, seq }: { model: ConversationView; seq: number }) {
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

/** A quote from an earlier conversation. It shows a placeholder unless the message is found. */
export function EarlierQuote({ model, id }: { model: ConversationView; id: string }) {
  const { data } = useResource(() => findQuoted(model, id), `${model.session} ${id}`);
  return <Quote {...(data.value ?? { model, seq: 0 })} />;
}
