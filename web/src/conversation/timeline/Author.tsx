/** Who wrote a message: a visible label on staff pages, and text for screen readers in the widget. */

import { t } from "../../i18n/index.ts";
import type { ConversationView } from "../model.ts";
import { nameOf } from "./describe.ts";

export function Author({ label, by, model }: { label: string | undefined; by: number | undefined; model: ConversationView }) {
  if (label) return <p class="author">{label}</p>;
  return <span class="unseen">{model.isMine(by) ? t("talk.you") : nameOf(model.parties.value.get(by ?? 0))}: </span>;
}
