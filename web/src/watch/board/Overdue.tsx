/** Alerts the supervisor while conversations have missed a reply deadline. */

import type { Board } from "../../api/index.ts";
import { inboxAddress } from "../../staff/index.ts";
import { tWatch } from "../i18n.ts";
import { isActive } from "./board.ts";

export function Overdue({ board }: { board: Board }) {
  const count = [...board.waiting, ...board.open.filter(isActive)].filter(({ overdue }) => overdue).length;
  return (
    <div role="alert" class={count ? "news bad" : "news"}>
      {count > 0 && <span class="grow">{tWatch("overdue.count", { count })}</span>}
      {count > 0 && (
        <a class="button low" href={inboxAddress({ view: "open", state: "overdue" })}>
          {tWatch("overdue.show")}
        </a>
      )}
    </div>
  );
}
