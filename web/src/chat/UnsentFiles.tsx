/** The names of the files that a reload has kept from being sent. The browser does not store their content. */

import { signal } from "@preact/signals";
import { useLayoutEffect, useMemo } from "preact/hooks";
import { draft } from "../conversation/view.ts";
import { Button } from "../ui/index.tsx";
import { t } from "./i18n.ts";
import { draftScope } from "./site/customer.ts";
import { store } from "./storage.ts";
import type { viewOf } from "./view.ts";

/** `after` is the last event before it was attached. */
interface AttachedFile {
  session: string;
  name: string;
  after: number;
}

export function UnsentFiles({ model }: { model: ReturnType<typeof viewOf> }) {
  const { session, events } = model;
  const stored = draft(store, `draft.${draftScope}/files`);
  const earlier = useMemo(() => signal<AttachedFile[]>(JSON.parse(stored.peek() || "[]")), []);
  // An upload may have finished during the reload, or in another tab.
  const isSent = ({ name, after }: AttachedFile) =>
    events.value.some((event) => event.seq > after && event.type === "notice" && event.kind === "file" && event.name === name);
  const lost = earlier.value.filter((file) => file.session === session && !isSent(file));
  const pending = [...model.held.value, ...(model.files?.uploads.value.map(({ file }) => file) ?? [])];
  useLayoutEffect(() => {
    const all = [...lost, ...pending.map(({ name }) => ({ session, name, after: events.peek().at(-1)?.seq ?? 0 }))];
    stored.value = all.length ? JSON.stringify(all) : "";
  }, [lost.length, pending.map(({ name }) => name).join()]);
  if (lost.length === 0) return null;
  return (
    <div class="pending">
      <div class="message mine last refused">
        <div class="what" dir="auto">
          {lost.map(({ name }) => name).join(", ")}
        </div>
        <div class="why" role="alert">
          <p>{t("file.lost")}</p>
          <Button bare onClick={() => (earlier.value = [])}>
            {t("talk.throwAway")}
          </Button>
        </div>
      </div>
    </div>
  );
}
