/** The built-in survey after a chat: stars, then a comment. The server asks both questions in the timeline. */

import type { TargetedSubmitEvent } from "preact";
import type { EventOf } from "../api/index.ts";
import type { ConversationView } from "../conversation/view.ts";
import { Button, Field, StarIcon } from "../ui/index.tsx";
import type { Chat } from "./chat.ts";
import { focusTimeline } from "./focus.ts";
import { t } from "./i18n.ts";

/** One click rates the chat, so that the rating counts even if the customer writes no comment. */
export function Stars({ model }: { model: ConversationView }) {
  const question = model.events.value.findLast(
    (event): event is EventOf<"message"> => event.type === "message" && event.content?.type === "quick_replies",
  );
  const isSent = model.outbox.value.some(({ frame, state }) => frame.answer && state !== "refused");
  if (!question?.content || isSent || model.answers.value.has(question.seq)) return null;
  const { items } = question.content;
  const rate = (id: string, title: string) => {
    model.send(title, { answer: { to: question.seq, picked: [id] } });
    focusTimeline();
  };
  return (
    <div class="stars" role="group" aria-label={t("survey.rating")}>
      {items.map(({ id = "", title = "" }, at) => (
        <Button
          key={id}
          bare
          icon={StarIcon}
          iconLabel={t("survey.stars", { count: at + 1, all: items.length })}
          onClick={() => rate(id, title)}
        />
      ))}
    </div>
  );
}

export function Comment({ chat, model }: { chat: Chat; model: ConversationView }) {
  const close = () => {
    chat.step.value = "";
    chat.comment.value = "";
    focusTimeline();
  };
  const submit = (event: TargetedSubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    const text = String(new FormData(event.currentTarget).get("comment")).trim();
    if (text) model.send(text);
    close();
  };
  return (
    <form class="comment" onSubmit={submit}>
      <Field
        label={t("survey.comment")}
        hint={t("form.optional")}
        name="comment"
        lines={2}
        maxLength={1000}
        value={chat.comment.value}
        onInput={({ currentTarget }) => (chat.comment.value = currentTarget.value)}
      />
      <div class="row">
        <Button type="submit" primary class="grow">
          {t("write.send")}
        </Button>
        <Button bare onClick={close}>
          {t("survey.skip")}
        </Button>
      </div>
    </form>
  );
}
