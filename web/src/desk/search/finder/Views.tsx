/** Switches the search between conversations and interactions from other systems. */

import { updateQuery, urlQuery } from "../../../staff/address.ts";
import { tHistory } from "../i18n.ts";
import { viewOf } from "../search.ts";

export function Views() {
  return (
    <fieldset class="switch views">
      <legend class="unseen">{tHistory("view.title")}</legend>
      {(["conversations", "items"] as const).map((view) => (
        <label key={view}>
          <input
            type="radio"
            name="view"
            checked={viewOf(urlQuery.value) === view}
            onChange={() => updateQuery({ tab: view === "items" ? view : "", item: "" }, { step: true })}
          />
          {tHistory(`view.${view}`)}
        </label>
      ))}
    </fieldset>
  );
}
