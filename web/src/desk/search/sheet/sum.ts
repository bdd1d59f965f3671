/** Summarizes a conversation: its wait, its duration, and who served and coached. Pure. */

import type { Event } from "../../../api/index.ts";
import { importedData } from "../../../channels/timeline/imported.ts";

export interface ConversationSummary {
  nick: string;
  /** In seconds. `waitSeconds` is null if there was no wait, and `talkSeconds` if no agent took the conversation. */
  waitSeconds: number | null;
  talkSeconds: number | null;
  /** Sign-in names, in the order of joining. */
  agents: string[];
  coaches: string[];
  result: string;
  notes: string[];
}

const seconds = (from: string, to: string): number => Math.max(0, Math.round((Date.parse(to) - Date.parse(from)) / 1000));

export function summarize(events: readonly Event[]): ConversationSummary {
  const out: ConversationSummary = {
    nick: "",
    waitSeconds: null,
    talkSeconds: null,
    agents: [],
    coaches: [],
    result: "",
    notes: [],
  };
  let queued = "";
  let began = "";
  let ended = "";
  const add = (list: string[], name: string | undefined) => {
    if (name && !list.includes(name)) list.push(name);
  };
  for (const event of events) {
    if (event.type === "queued" && !queued) queued = event.since || event.at;
    if (event.type === "joined") {
      const { role, nick = "", agent, audience = "all" } = event.party;
      if (role === "customer") out.nick ||= nick;
      if (agent && audience === "all") {
        began ||= event.at;
        add(out.agents, agent);
      } else if (agent && audience === "staff") add(out.coaches, agent);
    }
    if (event.type === "closed") ended = event.at;
    if (event.type === "disposition") out.result = event.code;
    if (event.type === "note") out.notes.push(event.text);
  }
  const last = ended || events.at(-1)?.at || "";
  if (queued) out.waitSeconds = seconds(queued, began || last);
  if (began) out.talkSeconds = seconds(began, last);
  // In an imported conversation, agents join only with their first reply, and the authors of notes are not coaches.
  if (importedData(events)) return { ...out, talkSeconds: seconds(events[0]?.at ?? last, last) || null, coaches: [] };
  return { ...out, coaches: out.coaches.filter((coach) => !out.agents.includes(coach)) };
}
