/** Alerts the supervisor while conversations have missed a reply deadline. */

import type { Board } from "../../api/index.ts";
import { ask, asked } from "../../staff/address.ts";
import { Button } from "../../ui/index.tsx";
import { tWatch } from "../i18n.ts";
import { people } from "./board.ts";

export function Overdue({ board }: { board: Board }) {
  const count = people(board).filter(({ overdue }) => overdue).length;
  return (
    <div role="alert" class={count ? "news bad" : "news"}>
      {count > 0 && <span class="grow">{tWatch("overdue.count", { count })}</span>}
      {count > 0 && asked.value["state"] !== "overdue" && (
        <Button small onClick={() => ask({ state: "overdue", queue: "", service: "", agent: "", text: "" })}>
          {tWatch("overdue.show")}
        </Button>
      )}
    </div>
  );
}
