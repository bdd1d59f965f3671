/** Moves through a list by its cursors. */

import type { Signal } from "@preact/signals";
import { Button } from "../../ui/index.tsx";
import { tInbox as t } from "./i18n.ts";

import "./inbox.css";

/** `cursors` has those of the pages after the first, up to the one that is shown. */
export function Pager({ cursors, next }: { cursors: Signal<string[]>; next: string | null | undefined }) {
  const { value: passed } = cursors;
  // A button with `disabled` would lose the focus while a page loads.
  return (
    <nav class="row list-pager" aria-label={t("pages")} hidden={passed.length === 0 && !next}>
      <span class="soft grow">{t("page", { number: passed.length + 1 })}</span>
      <Button small aria-disabled={passed.length === 0} onClick={() => (cursors.value = passed.slice(0, -1))}>
        {t("previous")}
      </Button>
      <Button small aria-disabled={!next} onClick={() => (cursors.value = next ? [...passed, next] : passed)}>
        {t("next")}
      </Button>
    </nav>
  );
}
