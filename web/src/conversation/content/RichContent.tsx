/** What a message has beside its text: to answer for customers, to look at for everybody else. A kind of a later release shows its text alone. */

import type { ComponentType } from "preact";
import type { Answer, Content, ContentType, EventOf } from "../../transport/index.ts";
import type { Talk } from "../model.ts";
import { wordsOf } from "./answers.ts";
import { Cards } from "./Cards.tsx";
import { Choices } from "./Choices.tsx";
import { Fields } from "./Fields.tsx";
import { Links } from "./Links.tsx";
import { Times } from "./Times.tsx";

import "./content.css";

/** Says an answer: its words, and what they mean. */
export type Reply = (text: string, answer: Answer) => void;

export interface PartProps {
  content: Content;
  /** The answer that was given, if there is one. */
  given: Partial<Answer> | undefined;
  /** Absent where one only looks. */
  pick: ((answer: Omit<Answer, "to">) => void) | undefined;
  /** Whether pictures of other sites are loaded. */
  pictures: boolean;
}

const PARTS: Record<ContentType, ComponentType<PartProps>> = {
  quick_replies: Choices,
  list: Choices,
  time: Times,
  cards: Cards,
  form: Fields,
  link: Links,
  media: Links,
};

/** Only content, such as a message that is not sent yet. */
export function Shown({ content, given, pick, pictures = false }: Pick<PartProps, "content"> & Partial<PartProps>) {
  const Part = PARTS[content.type];
  return Part ? <Part content={content} given={given} pick={pick} pictures={pictures} /> : null;
}

interface RichProps {
  event: EventOf<"message">;
  talk: Talk;
  /** The reader is the customer: they may answer, unless it is over. */
  customer: Reply | "over" | undefined;
}

/** The content of a message that was said. */
export function Rich({ event, talk, customer }: RichProps) {
  const { content, seq } = event;
  if (!content) return null;
  const sent = talk.outbox.value.find(({ frame, state }) => frame.answer?.to === seq && state !== "refused");
  const given = talk.answers.value.get(seq) ?? sent?.frame.answer;
  if (!customer) return <Shown content={content} given={given} />;
  const isOver = customer === "over" || !!given || (content.type === "quick_replies" && talk.hasSpokenSince(seq));
  // Customers see their answer below the question. Cards stay: one looks at them, too.
  if (isOver && !["cards", "link", "media"].includes(content.type)) return null;
  const pick = isOver ? undefined : (answer: Omit<Answer, "to">) => customer(wordsOf(content, answer), { to: seq, ...answer });
  return <Shown content={content} given={given} pick={pick} pictures />;
}
