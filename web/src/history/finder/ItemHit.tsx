/** One interaction from another system in the result list. */

import type { FoundItem } from "../../api/index.ts";
import { labelOf } from "../../contacts/index.ts";
import { ResultLink } from "./ResultLink.tsx";
import { Snippets } from "./Snippets.tsx";

export function ItemHit({ found: { item, at, contact_name: name, snippets } }: { found: FoundItem }) {
  return (
    <ResultLink parameter="item" id={item.item_id} title={item.title} at={at}>
      {snippets.length > 0 ? (
        <Snippets snippets={snippets} />
      ) : (
        <span class="opening cut" dir="auto">
          {item.text}
        </span>
      )}
      <span class="cut" dir="auto">
        {name}
      </span>
      <span class="end">{labelOf(item.kind)}</span>
    </ResultLink>
  );
}
