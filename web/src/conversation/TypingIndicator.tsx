/** Who is writing just now; staff see the text, too, where the service allows it. */

import { say } from "../i18n/index.ts";
import { Face } from "../ui/index.tsx";
import type { Talk } from "./model.ts";
import { nameOf } from "./timeline/describe.ts";

export function Writing({ talk }: { talk: Talk }) {
  return (
    <div class="writing">
      {[...talk.writing.value].map(([party, preview]) => {
        const who = talk.parties.value.get(party);
        return (
          <div key={party} class="message theirs last">
            <Face name={who?.nick ?? ""} ours={who?.role !== "customer"} />
            <div class="what">
              <span class="unseen">{say("talk.typing", { name: nameOf(who) })}</span>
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
