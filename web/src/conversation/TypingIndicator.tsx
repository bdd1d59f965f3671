/** Who is typing. Staff also see the text if the service allows it. */

import { t } from "../i18n/index.ts";
import { Avatar } from "../ui/index.tsx";
import type { ConversationView } from "./model.ts";
import { nameOf } from "./timeline/describe.ts";

export function TypingIndicator({ model }: { model: ConversationView }) {
  return (
    <div class="writing">
      {[...model.typists.value].map(([party, preview]) => {
        const typist = model.parties.value.get(party);
        return (
          <div key={party} class={`message theirs last ${typist?.role ?? ""}`}>
            <Avatar name={typist?.nick ?? ""} highlighted={typist?.role !== "customer"} />
            <div class="what">
              <div class={preview ? "author" : "unseen"}>{t("talk.typing", { name: nameOf(typist) })}</div>
              {preview ? (
                <span class="preview" dir="auto">
                  {preview}
                </span>
              ) : (
                <span class="dots" aria-hidden="true">
                  <i />
                  <i />
                  <i />
                </span>
              )}
            </div>
          </div>
        );
      })}
    </div>
  );
}
