/** Quick replies and lists. A single choice is sent on click, a multiple choice with a button. */

import type { TargetedSubmitEvent } from "preact";
import type { ContentItem } from "../../api/index.ts";
import { t } from "../../i18n/index.ts";
import { Button, CheckIcon, RightIcon } from "../../ui/index.tsx";
import { groupByHeading } from "./answers.ts";
import type { PartProps } from "./RichContent.tsx";

export function Choices({ content, given, pick }: PartProps) {
  const { type, items, multiple, button } = content;
  const groups = groupByHeading(items, ({ section = "" }) => section);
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
          <button key={item.id} type="button" class="reply" onClick={keepFocus(() => pick({ picked: [item.id ?? ""] }))}>
            <ItemLabel item={item} />
            <RightIcon mirror />
          </button>
        ))}
      </div>
    );
  }
  const submit = (event: TargetedSubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    const picked = new FormData(event.currentTarget).getAll("picked").map(String);
    if (picked.length) keepFocus(() => pick({ picked }))(event);
  };
  return (
    <form class="rich" onSubmit={submit}>
      {parts((item) => (
        <label key={item.id} class="reply">
          <input type="checkbox" name="picked" value={item.id} />
          <ItemLabel item={item} />
        </label>
      ))}
      <Button type="submit" primary>
        {button || t("write.send")}
      </Button>
    </form>
  );
}

const ItemLabel = ({ item: { title, text } }: { item: ContentItem }) => (
  <span class="grow" dir="auto">
    <b>{title}</b>
    {text && <span class="soft">{text}</span>}
  </span>
);

/** A read-only choice, with a check mark if it was picked. */
export function Choice({ item, isPicked }: { item: { title?: string; text?: string }; isPicked: boolean }) {
  return (
    <span class={`reply ${isPicked ? "picked" : ""}`} dir="auto" title={item.text}>
      {isPicked && <CheckIcon size="small" />}
      {item.title}
    </span>
  );
}

/** Answering removes the control. Focus moves to the timeline, where it opens no on-screen keyboard. */
export const keepFocus =
  (action: () => void) =>
  ({ currentTarget }: { currentTarget: EventTarget | null }): void => {
    const timeline = currentTarget instanceof Element ? currentTarget.closest<HTMLElement>(".roll") : null;
    action();
    timeline?.focus({ preventScroll: true });
  };
