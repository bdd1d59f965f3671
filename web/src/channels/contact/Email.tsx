/** The further fields of a new email: its subject, its Cc addresses, and the messages that it forwards. */

import { type ConversationModel, messageText } from "../../conversation/index.ts";
import { authorOf } from "../../staff/describe.ts";
import { Field } from "../../ui/index.tsx";
import { addressesIn } from "../email.ts";
import { tChannel } from "../i18n.ts";
import { viewOf } from "../timeline/view.ts";
import type { Recipient } from "./recipient.ts";

export const emailBody = (fields: FormData, { forward }: Recipient) => ({
  subject: String(fields.get("subject")),
  cc: addressesIn(String(fields.get("cc"))),
  ...(forward && { forward: { session: forward.model.session, messages: fields.getAll("forward").map(Number) } }),
});

export function EmailFields({ recipient: { forward } }: { recipient: Recipient }) {
  return (
    <>
      <Field name="cc" label="Cc" hint={tChannel("new.optional")} dir="ltr" autocomplete="off" />
      <Field
        name="subject"
        label={tChannel("new.subject")}
        defaultValue={forward?.subject ? `Fwd: ${forward.subject}` : ""}
        required
        autocomplete="off"
      />
      {forward && <Selection model={forward.model} />}
    </>
  );
}

/** Notes are not offered. The customer's messages and files are selected at first. */
function Selection({ model }: { model: ConversationModel }) {
  const { amendments } = viewOf(model).value;
  const offered = model.events.value.filter((event) => {
    const { isRetracted, isGone } = amendments.get(("attachment" in event && event.attachment) || event.seq) ?? {};
    const isContent = event.type === "message" || (event.type === "notice" && event.kind === "file" && event.here);
    return isContent && event.audience === "all" && !isRetracted && !isGone;
  });
  return (
    <fieldset class="options">
      <legend>{tChannel("new.include")}</legend>
      <div class="scrolls">
        {offered.map((event) => (
          <label key={event.seq} class="option">
            <input type="checkbox" name="forward" value={event.seq} defaultChecked={model.party(event.by)?.role === "customer"} />
            <span class="grow">
              <span class="cut" dir="auto">
                {messageText(event)}
              </span>
              <span class="small-text soft">{authorOf(event, model)}</span>
            </span>
          </label>
        ))}
      </div>
    </fieldset>
  );
}
