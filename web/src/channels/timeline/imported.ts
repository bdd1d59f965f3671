/** Recognizes the conversations that `holdfast records convert chats` writes. */

import type { Event } from "../../api/index.ts";

/** The userdata of an imported conversation; undefined for any other. */
export function importedData([first]: readonly Event[]): Record<string, string> | undefined {
  return first?.type === "created" && first.data?.["import.source"] ? first.data : undefined;
}
