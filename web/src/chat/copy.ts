/** The transcript as a text file for the customer. */

import type { Event } from "../api/index.ts";
import { type ConversationView, describeForCustomer } from "../conversation/view.ts";
import { day, fullTime, time } from "../i18n/index.ts";
import { t } from "./i18n.ts";
import { appSavesFiles, notifySite } from "./site/host.ts";

/** Removes Unicode bidi isolates, because some editors show them as visible characters. */
const stripIsolates = (text: string): string => text.replace(/[\u2066-\u2069]/g, "");

export function transcriptLines(model: ConversationView): string[] {
  const name = (by?: number) => (model.isMine(by) ? t("talk.you") : model.party(by)?.nick || t("talk.someone"));
  const line = (event: Event): string[] => {
    if (event.type === "message") return [`${time(event.at)} ${name(event.by)}: ${event.text}`];
    if (event.type === "notice" && event.kind === "url") return [`${time(event.at)} ${name(event.by)}: ${event.url}`];
    const description = describeForCustomer(event, model);
    return description ? [`${time(event.at)} ${stripIsolates(description)}`] : [];
  };
  return model.events.value.flatMap(line);
}

export function saveTranscript(model: ConversationView, title: string): void {
  const began = model.events.value[0]?.at ?? new Date().toISOString();
  const text = [title, fullTime(began), "", ...transcriptLines(model), ""].join("\r\n");
  const name = `${t("copy.title", { day: stripIsolates(day(began)) })}.txt`;
  if (appSavesFiles.value) return notifySite("download", { name, text });
  const link = document.createElement("a");
  // The byte order mark tells older editors that the file is UTF-8.
  link.href = URL.createObjectURL(new Blob(["\ufeff", text], { type: "text/plain;charset=utf-8" }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 10_000);
}
