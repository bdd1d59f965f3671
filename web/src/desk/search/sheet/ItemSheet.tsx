/** One interaction from another system, beside the list that contains it. */

import { useSignal } from "@preact/signals";
import type { FoundItem } from "../../../api/index.ts";
import { ContactDialog, labelOf } from "../../../contacts/index.ts";
import { LinkedText } from "../../../conversation/index.ts";
import { day, time } from "../../../i18n/index.ts";
import { updateQuery, urlQuery } from "../../../staff/address.ts";
import { Button, PersonIcon, RightIcon } from "../../../ui/index.tsx";
import { shownResults } from "../finds.ts";
import { tHistory } from "../i18n.ts";
import { matchedWords, useHighlights } from "./highlight.ts";

export function ItemSheet() {
  const selected = shownResults.value?.results.value.find(({ id }) => id === urlQuery.value["item"]);
  const found = selected && "found" in selected ? selected.found : undefined;
  return (
    <section class="sheet wide" aria-label={tHistory("items.sheet")}>
      {found ? (
        <Item key={found.item.item_id} found={found} />
      ) : (
        <div class="empty" role="status">
          <p>{tHistory("items.choose")}</p>
        </div>
      )}
    </section>
  );
}

function Item({ found: { item, at, contact_id, contact_name: name, snippets } }: { found: FoundItem }) {
  const isContactOpen = useSignal(false);
  const close = () => (isContactOpen.value = false);
  useHighlights(".item-text", snippets.flatMap(matchedWords));
  return (
    <>
      <header>
        <Button bare small class="back" iconLabel={tHistory("sheet.back")} onClick={() => updateQuery({ item: "" })}>
          <RightIcon class="back-arrow" />
        </Button>
        <h2 class="cut" dir="auto">
          {name || tHistory("finds.customer")}
        </h2>
        <span class="soft cut grow">{[labelOf(item.kind), day(at), time(at)].join(", ")}</span>
        <Button bare icon={PersonIcon} onClick={() => (isContactOpen.value = true)}>
          {tHistory("contacts.open")}
        </Button>
      </header>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be reachable by keyboard. */}
      <article class="item-text" tabIndex={0}>
        <h3 dir="auto">{item.title}</h3>
        <p dir="auto">
          <LinkedText text={[item.text, item.url].filter(Boolean).join("\n\n")} />
        </p>
      </article>
      {isContactOpen.value && (
        <ContactDialog
          summary={{ contact_id, names: name ? [name] : [], identifiers: [] }}
          onOpen={({ session }) => {
            close();
            updateQuery({ tab: "", item: "", open: session }, { step: true });
          }}
          onClose={close}
        />
      )}
    </>
  );
}
