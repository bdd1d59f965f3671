/** Quick replies and lists. One choice is sent as it is pressed, several with a button. */

import type { TargetedSubmitEvent } from "preact";
import { say } from "../../i18n/index.ts";
import type { ContentItem } from "../../transport/index.ts";
import { Button, CheckIcon, RightIcon } from "../../ui/index.tsx";
import { grouped } from "./answers.ts";
import type { PartProps } from "./RichContent.tsx";

export function Choices({ content, given, pick }: PartProps) {
  const { type, items, multiple, button } = content;
  const groups = grouped(items, ({ section = "" }) => section);
  const parts = (show: (item: ContentItem) => preact.JSX.Element) =>
    groups.map(([name, own]) => (
      <div key={name} class={`picks ${type}`} {...(name ? { role: "group", "aria-label": name } : {})}>
        {name && <b class="section">{name}</b>}
        {own.map(show)}
      </div>
    ));
  if (!pick)
    return (
      <>
        {parts((item) => (
          <Choice key={item.id} item={item} isPicked={!!given?.picked?.includes(item.id ?? "")} />
        ))}
      </>
    );
  if (!multiple) {
    return (
      <div class="rich">
        {parts((item) => (
          <button key={item.id} type="button" class="reply" onClick={leave(() => pick({ picked: [item.id ?? ""] }))}>
            <Words item={item} />
            <RightIcon turn />
          </button>
        ))}
      </div>
    );
  }
  const submit = (event: TargetedSubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    const picked = new FormData(event.currentTarget).getAll("picked").map(String);
    if (picked.length) leave(() => pick({ picked }))(event);
  };
  return (
    <form class="rich" onSubmit={submit}>
      {parts((item) => (
        <label key={item.id} class="reply">
          <input type="checkbox" name="picked" value={item.id} />
          <Words item={item} />
        </label>
      ))}
      <Button type="submit" main>
        {button || say("write.send")}
      </Button>
    </form>
  );
}

const Words = ({ item: { title, text } }: { item: ContentItem }) => (
  <span class="grow" dir="auto">
    <b>{title}</b>
    {text && <span class="soft">{text}</span>}
  </span>
);

/** One choice where nothing can be chosen; what was chosen has a tick. */
export function Choice({ item, isPicked }: { item: { title?: string; text?: string }; isPicked: boolean }) {
  return (
    <span class={`reply ${isPicked ? "picked" : ""}`} dir="auto" title={item.text}>
      {isPicked && <CheckIcon size="small" />}
      {item.title}
    </span>
  );
}

/** What is pressed goes away with its answer: the keyboard goes on in the conversation, and no phone opens its own. */
export const leave =
  (act: () => void) =>
  ({ currentTarget }: { currentTarget: EventTarget | null }): void => {
    const roll = currentTarget instanceof Element ? currentTarget.closest<HTMLElement>(".roll") : null;
    act();
    roll?.focus({ preventScroll: true });
  };
