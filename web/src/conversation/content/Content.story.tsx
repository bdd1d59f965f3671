import { type Loose, sampleModel } from "../../../stories/sample.ts";
import type { Content } from "../../api/index.ts";
import { Store } from "../../transport/index.ts";
import { Composer, draft, Pending, Timeline } from "../index.ts";

import "../../chat/chat.css";

const HOUR = 3_600_000;
const at = (hours: number) => new Date(Math.ceil(Date.now() / HOUR) * HOUR + hours * HOUR).toISOString();

const KINDS: [string, Content][] = [
  [
    "I am sorry to hear that. What would help you most?\n1 A new part\n2 Money back\n3 Talk to a person",
    {
      type: "quick_replies",
      items: [
        { id: "part", title: "A new part" },
        { id: "money", title: "Money back" },
        { id: "person", title: "Talk to a person" },
      ],
    },
  ],
  [
    "Which delivery suits you?",
    {
      type: "list",
      items: [
        { id: "today", title: "Today", text: "until 18:00", section: "Parcel" },
        { id: "tomorrow", title: "Tomorrow", text: "from 9:00", section: "Parcel" },
        { id: "shop", title: "I come to the shop", section: "No parcel" },
      ],
    },
  ],
  [
    "Which parts do you need?",
    {
      type: "list",
      multiple: true,
      button: "Order these",
      items: [
        { id: "lid", title: "Lid", text: "glass" },
        { id: "crank", title: "Crank" },
      ],
    },
  ],
  [
    "When may we call you?",
    {
      type: "time",
      items: [20, 21, 22, 44, 45].map((hours) => ({ id: `t${hours}`, title: at(hours), at: at(hours), minutes: 30 })),
    },
  ],
  [
    "Please tell us a little more.",
    {
      type: "form",
      items: [
        { id: "order", title: "Order number", required: true },
        { id: "mail", title: "E-mail", input: "email" },
        { id: "size", title: "Size", input: "choice", choices: ["Small", "Large"] },
      ],
    },
  ],
  [
    "These two fit your grinder.",
    {
      type: "cards",
      items: [
        { title: "Steel lid", text: "Leaves today", actions: [{ id: "steel", title: "Take it" }] },
        {
          title: "Glass lid",
          text: "Leaves on Thursday",
          actions: [
            { id: "glass", title: "Take it" },
            { title: "More about it", url: "https://example.org/lid" },
          ],
        },
      ],
    },
  ],
  [
    "How to change the lid: https://example.org/care",
    { type: "link", items: [{ title: "How to change the lid", url: "https://example.org/care" }] },
  ],
];

const JOIN_EVENTS: Loose[] = [
  { type: "joined", party: { party: 1, role: "customer", nick: "Leyla" } },
  { type: "joined", party: { party: 2, role: "agent", nick: "Ann", agent: "ann" } },
];
const questions = KINDS.map(([text, content]): Loose => ({ type: "message", by: 2, text, content }));
const answered: Loose[] = [
  { type: "message", by: 1, text: "A new part", answer: { to: 4, picked: ["part"] } },
  { type: "message", by: 1, text: "Today", answer: { to: 5, picked: ["today"] } },
  { type: "message", by: 1, text: "Lid, Crank", answer: { to: 6, picked: ["lid", "crank"] } },
  { type: "message", by: 1, text: "Order number: 4711", answer: { to: 8, values: { order: "4711" } } },
];
const store = new Store("sessionStorage", "stories.");

/** Models are created once: creating one during rendering would rerender forever. */
const modelOf = (reader: "customer" | "agent", events: Loose[]) => ({
  reader,
  model: sampleModel(reader, [...JOIN_EVENTS, ...events]),
});
const open = modelOf("customer", questions);
const staff = modelOf("agent", [...questions, ...answered]);
const after = modelOf("customer", [...questions, ...answered]);

const StoryPane = ({ model, reader }: ReturnType<typeof modelOf>) => (
  <div class={reader === "customer" ? "sheet chat" : "sheet"}>
    <Timeline model={model} {...(reader === "customer" ? { customer: (text, answer) => model.send(text, { answer }) } : {})}>
      <Pending model={model} onEdit={() => {}} />
    </Timeline>
    <Composer draft={draft(store, model.session)} onSend={(said) => model.send(said)} />
  </div>
);

export const Customer = () => <StoryPane {...open} />;
export const Agent = () => <StoryPane {...staff} />;
export const CustomerAfterAnswering = () => <StoryPane {...after} />;
