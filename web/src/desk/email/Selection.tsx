/** The messages and files that a forward includes. */

import { tChannel } from "../../channels/index.ts";
import { viewOf } from "../../channels/timeline/view.ts";
import { type ConversationModel, messageText } from "../../conversation/index.ts";
import { authorOf } from "../../staff/describe.ts";
import type { Draft } from "./draft.ts";

export const selected = (fields: FormData): number[] => fields.getAll("forward").map(Number);

/** Notes are not offered. The customer's messages and files are selected at first. */
export function Selection({ model, draft }: { model: ConversationModel; draft: Draft }) {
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
            <input
              type="checkbox"
              name="forward"
              value={event.seq}
              checked={draft.options.forward?.includes(event.seq) ?? model.party(event.by)?.role === "customer"}
              onChange={({ currentTarget: { form } }) => form && draft.change({ forward: selected(new FormData(form)) })}
            />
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
