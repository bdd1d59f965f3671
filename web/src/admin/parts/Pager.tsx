/** Moves through a list one page at a time, so that the document stays small. */

import { useSignal } from "@preact/signals";
import { Button } from "../../ui/index.tsx";
import { tAdmin as t } from "../i18n.ts";

export function usePages() {
  const cursors = useSignal<string[]>([]);
  return { cursors, cursor: cursors.value.at(-1) };
}

export function Pager({ pages: { cursors }, next }: { pages: ReturnType<typeof usePages>; next: string | undefined }) {
  if (!next && cursors.value.length === 0) return null;
  const forward = () => {
    // A second click must not skip ahead while the page is loading.
    if (next && next !== cursors.value.at(-1)) cursors.value = [...cursors.value, next];
  };
  return (
    <div class="row">
      <Button small aria-disabled={cursors.value.length === 0} onClick={() => (cursors.value = cursors.value.slice(0, -1))}>
        {t("list.previous")}
      </Button>
      <span class="soft" role="status">
        {t("list.page", { page: cursors.value.length + 1 })}
      </span>
      <Button small aria-disabled={!next} onClick={forward}>
        {t("list.next")}
      </Button>
    </div>
  );
}
