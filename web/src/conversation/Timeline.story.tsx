import { GREETING, sampleModel } from "../../stories/sample.ts";
import { Store } from "../transport/index.ts";
import { Composer, type ConversationModel, draft, Pending, Timeline, TypingIndicator } from "./index.ts";
import { describeForStaff, whisperLabel } from "./staff.ts";

const store = new Store("sessionStorage", "stories.");
const agent = sampleModel("agent", GREETING);
agent.setTyping({ party: 1, on: true, preview: "can it be here before the 24th, because we" });
agent.send("This one is not sent yet.");
const customer = sampleModel(
  "customer",
  GREETING.filter((event) => event["audience"] !== "staff"),
);
const long = sampleModel("agent", [
  ...GREETING,
  ...Array.from({ length: 2000 }, (_, at) => ({ type: "message" as const, by: 1 + (at % 2), text: `Message ${at + 1}` })),
]);

const StoryPane = ({ model, staff }: { model: ConversationModel; staff?: boolean }) => {
  const text = draft(store, model.session);
  return (
    <div class="sheet">
      <Timeline
        model={model}
        {...(staff ? { describe: describeForStaff, whisper: (row, of) => whisperLabel(row.event, of) } : {})}
      >
        <TypingIndicator model={model} />
        <Pending model={model} onEdit={(taken) => (text.value = taken)} />
      </Timeline>
      <Composer draft={text} onSend={(message) => model.send(message)} />
    </div>
  );
};

export const Agent = () => <StoryPane model={agent} staff />;
export const Customer = () => <StoryPane model={customer} />;
export const TwoThousandEvents = () => <StoryPane model={long} staff />;
