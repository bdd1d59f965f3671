/** The conversation as a text to keep. */

import { type Talk, tell } from "../conversation/index.ts";
import { day, fullTime, say, time } from "../i18n/index.ts";
import type { Event } from "../transport/index.ts";

/** Directions and names are marked for the screen; a text file is read in other programs. */
const plain = (text: string): string => text.replace(/[\u2066-\u2069]/g, "");

export function lines(talk: Talk): string[] {
  const name = (by?: number) => (talk.isMine(by) ? say("talk.you") : talk.party(by)?.nick || say("talk.someone"));
  const line = (event: Event): string[] => {
    if (event.type === "message") return [`${time(event.at)} ${name(event.by)}: ${event.text}`];
    if (event.type === "notice" && event.kind === "url") return [`${time(event.at)} ${name(event.by)}: ${event.url}`];
    const told = tell(event, talk);
    return told ? [`${time(event.at)} ${plain(told)}`] : [];
  };
  return talk.events.value.flatMap(line);
}

/** Saves it as a file that any editor opens. */
export function save(talk: Talk, title: string): void {
  const began = talk.events.value[0]?.at ?? new Date().toISOString();
  const text = [title, fullTime(began), "", ...lines(talk), ""].join("\r\n");
  const link = document.createElement("a");
  // The mark at the beginning tells old editors that it is UTF-8.
  link.href = URL.createObjectURL(new Blob(["\ufeff", text], { type: "text/plain;charset=utf-8" }));
  link.download = `${say("copy.title", { day: plain(day(began)) })}.txt`;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 10_000);
}
