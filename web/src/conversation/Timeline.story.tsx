import { GREETING, sampleTalk } from "../stories/sample.ts";
import { Store } from "../transport/index.ts";
import { Composer, draft, Pending, type Talk, Timeline, Writing } from "./index.ts";
import { tellStaff, whisperTo } from "./staff.ts";

const store = new Store("sessionStorage", "stories.");
const agent = sampleTalk("agent", GREETING);
agent.typing({ party: 1, on: true, preview: "can it be here before the 24th, because we" });
agent.say("This one is still on its way.");
const customer = sampleTalk(
  "customer",
  GREETING.filter((event) => event["audience"] !== "staff"),
);
const long = sampleTalk("agent", [
  ...GREETING,
  ...Array.from({ length: 2000 }, (_, at) => ({ type: "message" as const, by: 1 + (at % 2), text: `Message ${at + 1}` })),
]);

const Sheet = ({ talk, staff }: { talk: Talk; staff?: boolean }) => {
  const text = draft(store, talk.session);
  return (
    <div class="sheet">
      <Timeline talk={talk} {...(staff ? { tell: tellStaff, whisper: (row, of) => whisperTo(row.event, of) } : {})}>
        <Writing talk={talk} />
        <Pending talk={talk} onTakeBack={(taken) => (text.value = taken)} />
      </Timeline>
      <Composer draft={text} onSend={(said) => talk.say(said)} />
    </div>
  );
};

export const AsTheAgentSeesIt = () => <Sheet talk={agent} staff />;
export const AsTheCustomerSeesIt = () => <Sheet talk={customer} />;
export const TwoThousandEvents = () => <Sheet talk={long} staff />;
