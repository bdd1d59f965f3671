/** Who wrote a message: a visible label on staff pages, and text for screen readers in the widget. */

import { say } from "../../i18n/index.ts";
import type { Talk } from "../model.ts";
import { nameOf } from "./describe.ts";

export function Author({ label, by, talk }: { label: string | undefined; by: number | undefined; talk: Talk }) {
  if (label) return <p class="author">{label}</p>;
  return <span class="unseen">{talk.isMine(by) ? say("talk.you") : nameOf(talk.parties.value.get(by ?? 0))}: </span>;
}
