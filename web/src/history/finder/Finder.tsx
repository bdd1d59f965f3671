/** The search, its filters and what it found. */

import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { isolate } from "../../i18n/index.ts";
import { ask, asked } from "../../staff/address.ts";
import { hasLevel3 } from "../../staff/choices.ts";
import { Button, SearchIcon } from "../../ui/index.tsx";
import type { Finds } from "../finds.ts";
import { tHistory } from "../i18n.ts";
import { FILTERS, isBackwards } from "../search.ts";
import { Chips } from "./Chips.tsx";
import { Contacts } from "./Contacts.tsx";
import { Filters } from "./Filters.tsx";
import { Hit } from "./Hit.tsx";
import { SaveList } from "./SaveList.tsx";

export function Finder({ finds }: { finds: Finds }) {
  const heads = finds.heads.value;
  const state = finds.state.value;
  const isDone = state === "all" || state === "more";
  return (
    <section class="finder" aria-label={tHistory("finds.title")}>
      <Person />
      {hasLevel3() && <Contacts text={asked.value["contact"] ?? ""} />}
      <div class="chips">
        <Chips />
        <Filters />
      </div>
      <div class="count-line">
        <span role="status">
          {isDone && heads.length > 0 && tHistory(state === "all" ? "finds.all" : "finds.some", { count: heads.length })}
          {state === "asks" && tHistory(finds.isSlow.value ? "finds.slow" : "finds.asks")}
        </span>
        {heads.length > 0 && <SaveList />}
      </div>
      <div class="roll-list">
        <Nothing finds={finds} />
        <ul>
          {heads.map((head) => (
            <Hit key={head.session} head={head} />
          ))}
        </ul>
        {state === "more" && <More finds={finds} />}
      </div>
    </section>
  );
}

/** Looks for somebody by what they gave. */
function Person() {
  const box = useRef<HTMLInputElement>(null);
  const said = asked.value["contact"] ?? "";
  useEffect(() => {
    if (box.current && box.current.value !== said) box.current.value = said;
  }, [said]);
  const go = () => ask({ contact: box.current?.value.trim() ?? "", session: "" }, { step: true });
  return (
    <form
      class="find"
      role="search"
      onSubmit={(sent) => {
        sent.preventDefault();
        go();
      }}
    >
      <SearchIcon />
      <input
        ref={box}
        type="search"
        dir="auto"
        aria-label={tHistory("find.label")}
        placeholder={tHistory("find.hint")}
        onInput={({ currentTarget }) => {
          if (!currentTarget.value && said) go();
        }}
      />
      <Button type="submit" bare small>
        {tHistory("find.go")}
      </Button>
    </form>
  );
}

/** Why nothing is listed, and what to do. */
function Nothing({ finds }: { finds: Finds }) {
  const isAsked = FILTERS.some((filter) => asked.value[filter]);
  const away = isAsked && (
    <Button onClick={() => ask(Object.fromEntries(FILTERS.map((filter) => [filter, ""])), { step: true })}>
      {tHistory("filter.allAway")}
    </Button>
  );
  if (isBackwards(asked.value)) {
    return <Empty title={tHistory("finds.backwards")} how={tHistory("finds.backwardsHow")} more={away} />;
  }
  if (finds.state.value === "refused") {
    const { detail = "", title = "" } = finds.refusal.value ?? {};
    const how = tHistory("finds.refusedHow", { detail: isolate((detail || title).replace(/\.$/, "")) });
    return <Empty title={tHistory("finds.refused")} how={how} more={away} />;
  }
  if (finds.state.value !== "all" || finds.heads.value.length > 0) return null;
  const kind = isAsked ? "none" : "empty";
  return <Empty title={tHistory(`finds.${kind}`)} how={tHistory(`finds.${kind}How`)} more={away} />;
}

function Empty({ title, how, more }: { title: string; how: string; more: ComponentChildren }) {
  return (
    <div class="empty" role="status">
      <p>
        <b>{title}</b>
      </p>
      <p>{how}</p>
      {more}
    </div>
  );
}

/** Loads the next page when it comes into view; the button does the same. */
function More({ finds }: { finds: Finds }) {
  const end = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!end.current) return;
    const watch = new IntersectionObserver(([seen]) => {
      if (seen?.isIntersecting) void finds.more();
    });
    watch.observe(end.current);
    return () => watch.disconnect();
  }, []);
  return (
    <div ref={end} class="more">
      <Button bare onClick={() => void finds.more()}>
        {tHistory("finds.more")}
      </Button>
    </div>
  );
}
