/** The messages and files that a forward includes, each with all the text that its recipient gets. */

import { useMemo } from "preact/hooks";
import type { Forward } from "../../api/index.ts";
import { tChannel } from "../../channels/index.ts";
import { useLinked } from "../../channels/timeline/linked.ts";
import { viewOf } from "../../channels/timeline/view.ts";
import { type ConversationModel, messageText } from "../../conversation/index.ts";
import { authorOf } from "../../staff/describe.ts";
import type { Draft } from "./draft.ts";

const tickedIn = (fields: FormData): string[] => fields.getAll("forward").map(String);

/** Also stores the selection, so that undo returns it. */
export function readSelection(fields: FormData, session: string, draft: Draft): Forward {
  const included = tickedIn(fields);
  draft.change({ included });
  const pairs = included.map((value) => value.split(" ") as [string, string]);
  const of = (session: string) => ({ session, messages: pairs.filter(([own]) => own === session).map(([, seq]) => Number(seq)) });
  const related = [...new Set(pairs.map(([own]) => own))].filter((other) => other !== session).map(of);
  return { ...of(session), ...(related.length > 0 && { related }) };
}

function offeredIn(model: ConversationModel) {
  const { amendments } = viewOf(model).value;
  return model.events.value.flatMap((event) => {
    const { isRetracted, isGone } = amendments.get(("attachment" in event && event.attachment) || event.seq) ?? {};
    const isContent = event.type === "message" || (event.type === "notice" && event.kind === "file" && event.here);
    const current = event.type === "message" ? viewOf(model).value.events.find(({ seq }) => seq === event.seq) : event;
    const text = isContent && event.audience === "all" && !isRetracted && !isGone && current && messageText(current);
    return text ? [{ model, event, text }] : [];
  });
}

const sourceOf = ({ events }: ConversationModel) => events.value.find((event) => event.type === "created")?.forwarded_from;

/** Notes are not offered. At first, what the customer had sent before the dialog opened is selected, but no answer to a forward. */
export function Selection({ model, through, draft }: { model: ConversationModel; through: string; draft: Draft }) {
  const opened = useMemo(() => model.events.peek().at(-1)?.seq ?? 0, [model]);
  const linked = useLinked(model, through).value.flatMap(({ model: other }) => other ?? []);
  const offered = [...linked, model].flatMap(offeredIn).sort((a, b) => Date.parse(a.event.at) - Date.parse(b.event.at));
  return (
    <fieldset class="options forwarded">
      <legend>{tChannel("new.include")}</legend>
      <div class="scrolls">
        {offered.map(({ model: own, event, text }) => {
          const value = `${own.session} ${event.seq}`;
          const isCustomers = own.party(event.by)?.role === "customer" && sourceOf(own) === sourceOf(model);
          const isPreselected = isCustomers && (own !== model || event.seq <= opened);
          return (
            <label key={value} class="option">
              <input
                type="checkbox"
                name="forward"
                value={value}
                checked={draft.options.included?.includes(value) ?? isPreselected}
                onChange={({ currentTarget: { form } }) => form && draft.change({ included: tickedIn(new FormData(form)) })}
              />
              <span class="grow">
                <span class="quoted" dir="auto">
                  {text}
                </span>
                <span class="small-text soft">{authorOf(event, own)}</span>
              </span>
            </label>
          );
        })}
      </div>
    </fieldset>
  );
}
