/** The conversation as a text to keep. */

import type { Event } from "../api/index.ts";
import { type ConversationView, describeForCustomer } from "../conversation/view.ts";
import { day, fullTime, time } from "../i18n/index.ts";
import { t } from "./i18n.ts";

/** Directions and names are marked for the screen; a text file is read in other programs. */
const plain = (text: string): string => text.replace(/[\u2066-\u2069]/g, "");

export function lines(model: ConversationView): string[] {
  const name = (by?: number) => (model.isMine(by) ? t("talk.you") : model.party(by)?.nick || t("talk.someone"));
  const line = (event: Event): string[] => {
    if (event.type === "message") return [`${time(event.at)} ${name(event.by)}: ${event.text}`];
    if (event.type === "notice" && event.kind === "url") return [`${time(event.at)} ${name(event.by)}: ${event.url}`];
    const told = describeForCustomer(event, model);
    return told ? [`${time(event.at)} ${plain(told)}`] : [];
  };
  return model.events.value.flatMap(line);
}

/** Saves it as a file that any editor opens. */
export function save(model: ConversationView, title: string): void {
  const began = model.events.value[0]?.at ?? new Date().toISOString();
  const text = [title, fullTime(began), "", ...lines(model), ""].join("\r\n");
  const link = document.createElement("a");
  // The mark at the beginning tells old editors that it is UTF-8.
  link.href = URL.createObjectURL(new Blob(["\ufeff", text], { type: "text/plain;charset=utf-8" }));
  link.download = `${t("copy.title", { day: plain(day(began)) })}.txt`;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 10_000);
}
