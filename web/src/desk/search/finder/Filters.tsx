/** The form for all search filters. The fields are prefilled from the active filters. */

import { type Signal, useSignal } from "@preact/signals";
import { isolate } from "../../../i18n/index.ts";
import { type UrlQuery, updateQuery, urlQuery } from "../../../staff/address.ts";
import {
  agentName,
  availableTags,
  choices,
  dispositionTitle,
  queueTitle,
  serviceTitle,
  tagTitle,
} from "../../../staff/choices.ts";
import { colleagueLabel, useColleagues } from "../../../staff/colleagues.tsx";
import { isSupervisor } from "../../../staff/index.ts";
import { type Choice, Combobox, exactMatch } from "../../../staff/parts/Combobox.tsx";
import { Menu } from "../../../staff/parts/Menu.tsx";
import { Button, Field, PlusIcon } from "../../../ui/index.tsx";
import { tHistory } from "../i18n.ts";
import { DEADLINES, fromDay, STATES, tagsOf, toDay, viewOf, WEB_CHANNEL } from "../search.ts";
import { channelName } from "./Chips.tsx";

/** The fields whose text is used unchanged as the filter's value. */
const VERBATIM_FILTERS = ["contact", "queue", "service", "state", "disposition", "channel", "missed_deadline"];
/** The maximum number of tags that the server accepts in one search. */
const TAGS_MAX = 8;

export function Filters() {
  return (
    <Menu label={tHistory("filter.add")} icon={PlusIcon} showsLabel form class="add">
      {/* The `key` prop resets the fields whenever the search changes. */}
      <Form key={JSON.stringify(urlQuery.value)} filters={urlQuery.value} />
    </Menu>
  );
}

const agentChoices = (): Choice[] => choices.value?.agents.map((one) => ({ value: one.agent, label: colleagueLabel(one) })) ?? [];

function Form({ filters }: { filters: UrlQuery }) {
  /** The text of the agent field, or null until the user edits the field. */
  const agent = useSignal<string | null>(null);
  const error = useSignal("");
  const isItems = viewOf(filters) === "items";

  const submit = (form: HTMLFormElement) => {
    const fields = new FormData(form);
    const text = (name: string) => String(fields.get(name) ?? "").trim();
    const typed = text("agent");
    const agents = agentChoices();
    const choice = agent.value === null && typed ? { value: filters["agent"] } : exactMatch(agents, typed);
    if (typed && agents.length && !choice) {
      error.value = tHistory("filter.unknown", { name: isolate(typed) });
      return;
    }
    form.closest<HTMLElement>("[popover]")?.hidePopover();
    const same = VERBATIM_FILTERS.filter((name) => fields.has(name)).map((name) => [name, text(name)]);
    updateQuery(
      {
        ...Object.fromEntries(same),
        from: fromDay("from", text("from")),
        to: fromDay("to", text("to")),
        ...(isItems ? {} : { agent: choice?.value ?? typed }),
        tag: [...tagsOf(filters), text("tag")].filter(Boolean).join(","),

        item: "",
      },
      { step: true },
    );
  };
  return (
    <form
      aria-label={tHistory("filter.title")}
      onSubmit={(sent) => {
        sent.preventDefault();
        submit(sent.currentTarget);
      }}
    >
      <div class="two">
        <Field label={tHistory("filter.from")} name="from" type="date" defaultValue={toDay("from", filters["from"] ?? "")} />
        <Field label={tHistory("filter.to")} name="to" type="date" defaultValue={toDay("to", filters["to"] ?? "")} />
      </div>
      {!isItems && (
        <Field
          label={tHistory("filter.contact")}
          hint={tHistory("find.hint")}
          name="contact"
          defaultValue={filters["contact"] ?? ""}
        />
      )}
      {!isItems && isSupervisor.value && <Agent filters={filters["agent"] ?? ""} text={agent} error={error} />}
      {!isItems && <Selects filters={filters} />}
      <Button type="submit" primary>
        {tHistory("filter.go")}
      </Button>
    </form>
  );
}

function Selects({ filters }: { filters: UrlQuery }) {
  const known = choices.value;
  const results = [...new Set(known?.services.flatMap(({ dispositions }) => dispositions))].sort((a, b) => a.localeCompare(b));
  const channels = [WEB_CHANNEL, ...(known?.channels ?? []).map(({ channel }) => channel)];
  const activeTags = tagsOf(filters);
  const tags = activeTags.length < TAGS_MAX ? availableTags().filter((tag) => !activeTags.includes(tag)) : [];
  const anyLabel = tHistory("filter.any");
  return (
    <div class="two">
      <Select
        name="queue"
        filters={filters}
        anyLabel={anyLabel}
        all={known?.queues.map(({ queue }) => [queue, queueTitle(queue)])}
      />
      <Select
        name="service"
        filters={filters}
        anyLabel={anyLabel}
        all={known?.services.map(({ service }) => [service, serviceTitle(service)])}
      />
      <Select
        name="state"
        filters={filters}
        anyLabel={anyLabel}
        all={STATES.map((state) => [state, tHistory(`state.${state}`)])}
      />
      <Select
        name="disposition"
        filters={filters}
        anyLabel={anyLabel}
        all={results.length ? results.map((code) => [code, dispositionTitle(code)]) : undefined}
      />
      <Select
        name="channel"
        filters={filters}
        anyLabel={anyLabel}
        all={channels.map((channel) => [channel, channelName(channel)])}
      />
      <Select
        name="missed_deadline"
        filters={filters}
        anyLabel={anyLabel}
        all={DEADLINES.map((deadline) => [deadline, tHistory(`deadline.${deadline}`)])}
      />
      {/* A chosen tag is added to the active tags. */}
      {tags.length > 0 && <Select name="tag" filters={{}} anyLabel={anyLabel} all={tags.map((tag) => [tag, tagTitle(tag)])} />}
    </div>
  );
}

/** The agent filter. As a separate component, it re-renders on each keystroke without the other fields. */
function Agent({ filters, text, error }: { filters: string; text: Signal<string | null>; error: Signal<string> }) {
  const empty = useColleagues(() => (text.value ? [text.value] : []));
  return (
    <Combobox
      name="agent"
      label={tHistory("filter.agent")}
      emptyText={empty}
      choices={agentChoices()}
      text={text.value ?? agentName(filters)}
      onText={(next) => {
        text.value = next;
        error.value = "";
      }}
      error={error.value}
    />
  );
}

interface SelectProps {
  name: "queue" | "service" | "state" | "disposition" | "channel" | "missed_deadline" | "tag";
  filters: UrlQuery;
  anyLabel: string;
  /** The choices, as pairs of a value and a label. Without choices, the field accepts any text. */
  all: string[][] | undefined;
}

function Select({ name, filters, anyLabel, all }: SelectProps) {
  const value = filters[name] ?? "";
  // Keep the selected value in a signal. Otherwise the selection would be lost whenever the form re-renders,
  // for example after a search for colleagues.
  const chosen = useSignal(value);
  const label = tHistory(`filter.${name}`);
  if (!all) return <Field label={label} name={name} defaultValue={value} />;
  const list = all.map(([key = "", word = key]) => ({ value: key, label: word }));
  // Keep the URL's value selectable, even if the configuration no longer contains that value.
  if (value && !list.some((one) => one.value === value)) list.push({ value, label: value });
  return (
    <Field
      key={list.length}
      label={label}
      name={name}
      choices={list}
      emptyLabel={anyLabel}
      value={chosen.value}
      onChange={({ currentTarget }) => (chosen.value = currentTarget.value)}
    />
  );
}
