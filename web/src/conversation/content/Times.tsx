/** Time slots by day, in the user's time zone. */

import type { ContentItem } from "../../api/index.ts";
import { day, fullTime, time } from "../../i18n/index.ts";
import { groupByHeading } from "./answers.ts";
import { Choice, keepFocus } from "./Choices.tsx";
import type { PartProps } from "./RichContent.tsx";

const timeRange = ({ at = "", minutes }: ContentItem): string =>
  minutes ? `${time(at)} – ${time(Date.parse(at) + minutes * 60_000)}` : time(at);

export function Times({ content, given, pick }: PartProps) {
  return (
    <div class="rich">
      {groupByHeading(content.items, ({ at = "" }) => day(at)).map(([name, own]) => (
        <div key={name} class="picks times" role="group" aria-label={name}>
          <b class="section">{name}</b>
          {own.map((item) =>
            pick ? (
              <button
                key={item.id}
                type="button"
                class="reply"
                title={fullTime(item.at ?? "")}
                onClick={keepFocus(() => pick({ picked: [item.id ?? ""] }))}
              >
                {timeRange(item)}
              </button>
            ) : (
              <Choice key={item.id} item={{ title: timeRange(item) }} isPicked={!!given?.picked?.includes(item.id ?? "")} />
            ),
          )}
        </div>
      ))}
    </div>
  );
}
