/** Structured content, which only the customer can answer. An unknown type shows just the message text. */

import type { ComponentType } from "preact";
import type { Answer, Content, ContentType, EventOf } from "../../api/index.ts";
import type { ConversationView } from "../model.ts";
import { answerText } from "./answers.ts";
import { Cards } from "./Cards.tsx";
import { Choices } from "./Choices.tsx";
import { Fields } from "./Fields.tsx";
import { Links } from "./Links.tsx";
import { Times } from "./Times.tsx";

import "./content.css";

/** Sends an answer as text and as structured data. */
export type Reply = (text: string, answer: Answer) => void;

export interface PartProps {
  content: Content;
  given: Partial<Answer> | undefined;
  /** Absent when read-only. */
  pick: ((answer: Omit<Answer, "to">) => void) | undefined;
  /** Whether to load pictures from other sites. */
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

/** Content without an event, such as the preview of an unsent message. */
export function ContentView({ content, given, pick, pictures = false }: Pick<PartProps, "content"> & Partial<PartProps>) {
  const Part = PARTS[content.type];
  return Part ? <Part content={content} given={given} pick={pick} pictures={pictures} /> : null;
}

interface RichProps {
  event: EventOf<"message">;
  model: ConversationView;
  /** Set on the customer's page; "over" once answers are no longer possible. */
  customer: Reply | "over" | undefined;
}

export function RichContent({ event, model, customer }: RichProps) {
  const { content, seq } = event;
  if (!content) return null;
  const sent = model.outbox.value.find(({ frame, state }) => frame.answer?.to === seq && state !== "refused");
  const given = model.answers.value.get(seq) ?? sent?.frame.answer;
  if (!customer) return <ContentView content={content} given={given} />;
  const hasSentSince = () =>
    model.events.value.some((event) => event.seq > seq && event.type === "message" && model.isMine(event.by));
  const isOver = customer === "over" || !!given || (content.type === "quick_replies" && hasSentSince());
  // Customers see their answer below the question. Cards, links and media remain worth showing.
  if (isOver && !["cards", "link", "media"].includes(content.type)) return null;
  const pick = isOver ? undefined : (answer: Omit<Answer, "to">) => customer(answerText(content, answer), { to: seq, ...answer });
  return <ContentView content={content} given={given} pick={pick} pictures />;
}
