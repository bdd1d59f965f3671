/** The search field, and the help for its syntax. */

import { useEffect, useRef } from "preact/hooks";
import { updateQuery, urlQuery } from "../../../staff/address.ts";
import { Menu } from "../../../staff/parts/Menu.tsx";
import { HelpIcon, SearchIcon } from "../../../ui/index.tsx";
import { tHistory } from "../i18n.ts";
import { viewOf } from "../search.ts";

/** The server's limit. */
const QUERY_CHARS_MAX = 1000;

export function SearchField() {
  const input = useRef<HTMLInputElement>(null);
  const current = urlQuery.value["q"] ?? "";
  const subject = viewOf(urlQuery.value) === "items" ? "items" : "text";
  useEffect(() => {
    if (input.current && input.current.value !== current) input.current.value = current;
  }, [current]);
  const submit = () => updateQuery({ q: input.current?.value.trim() ?? "", item: "" }, { step: true });
  return (
    <form
      class="find"
      role="search"
      onSubmit={(event) => {
        event.preventDefault();
        submit();
      }}
    >
      <SearchIcon />
      <input
        ref={input}
        type="search"
        dir="auto"
        maxLength={QUERY_CHARS_MAX}
        aria-label={tHistory(`${subject}.label`)}
        placeholder={tHistory(`${subject}.hint`)}
        onInput={({ currentTarget }) => {
          if (!currentTarget.value && current) submit();
        }}
      />
      <Help />
    </form>
  );
}

function Help() {
  return (
    <Menu label={tHistory("help.title")} icon={HelpIcon} form class="bare">
      <div class="search-help">
        <dl>
          {(["words", "prefix", "phrase"] as const).map((rule) => (
            <div key={rule}>
              <dt>
                <code>{tHistory(`help.${rule}Example`)}</code>
              </dt>
              <dd>{tHistory(`help.${rule}`)}</dd>
            </div>
          ))}
        </dl>
        <p class="soft">{tHistory("help.more")}</p>
      </div>
    </Menu>
  );
}
