/** The texts of a conversation that the pages offer to redact. Pure. */

import type { Event } from "../../api/index.ts";
import type { Amendment } from "../timeline/amendments.ts";

export interface RedactionTarget {
  /** The `seq` of the event and of each later version, oldest first. */
  versions: number[];
  /** The text of the last version. */
  text: string;
  /** Absent for a message or note. */
  field?: string;
}

/** What a row of the timeline shows. */
export function targetOf(event: Event, { edits = [], caption, file }: Amendment = {}): RedactionTarget | null {
  const own = (field: string, text: string | undefined) => (text ? { versions: [event.seq], text, field } : null);
  if (event.type === "message" || event.type === "note") return { versions: [event.seq, ...edits], text: event.text };
  if (caption) return { versions: edits, text: caption };
  if (event.type === "consult_requested") return own("note", event.note);
  if (event.type === "attachment_pending") {
    return file
      ? { versions: [...(event.name ? [event.seq] : []), file.seq], text: file.name, field: "name" }
      : own("name", event.name);
  }
  if (event.type !== "notice") return null;
  if (event.kind === "url") return own("url", event.url);
  return event.kind === "file" ? own("name", event.name) : null;
}

/** The customer's nicknames, attributes, userdata and actions' values that are still readable, including earlier ones. */
export function dataTargets(events: readonly Event[]): Required<RedactionTarget>[] {
  const values = (seq: number, prefix: string, map: Record<string, string> = {}) =>
    Object.entries(map).map(([key, text]) => ({ versions: [seq], text, field: prefix + key }));
  const all = events.flatMap((event) => {
    const { seq } = event;
    if (event.type === "created") return [...values(seq, "contact.", event.contact), ...values(seq, "data.", event.data)];
    if (event.type === "joined" && event.party.role === "customer") return values(seq, "", { nick: event.party.nick });
    if (event.type === "notice" && event.kind === "nick") return values(seq, "", { nick: event.nick });
    if (event.type === "action" && event.step === "ended") return values(seq, "", { result: event.result });
    if (event.type === "action" && event.step === "proposed")
      return [...values(seq, "", { arguments: event.arguments }), ...values(seq, "bound.", event.bound)];
    if ("cc" in event && event.cc) return values(seq, "", { cc: event.cc.join(", ") });
    return event.type === "data" ? values(seq, "data.", event.set) : [];
  });
  return all.filter(({ text }) => /[^*]/.test(text));
}
