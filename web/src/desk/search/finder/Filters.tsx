/** The form for all search filters. The fields are prefilled from the active filters. */

import { type Signal, useSignal } from "@preact/signals";
import { isolate } from "../../../i18n/index.ts";
import { type Asked, ask, asked } from "../../../staff/address.ts";
import { agentName, availableTags, choices, queueTitle, resultName, serviceTitle, tagTitle } from "../../../staff/choices.ts";
import { colleagueLabel, useColleagues } from "../../../staff/colleagues.tsx";
import { isSupervisor } from "../../../staff/index.ts";
import { type Choice, Choose, meant } from "../../../staff/parts/Choose.tsx";
import { Menu } from "../../../staff/parts/Menu.tsx";
import { Button, Field, PlusIcon } from "../../../ui/index.tsx";
import { tHistory } from "../i18n.ts";
import { DEADLINES, fromDay, STATES, tagsOf, toDay, viewOf, WEB } from "../search.ts";
import { channelName } from "./Chips.tsx";

/** The fields whose text is used unchanged as the filter's value. */
const PLAIN = ["contact", "queue", "service", "state", "disposition", "channel", "missed_deadline"];
/** The maximum number of tags that the server accepts in one search. */
const TAGS_MAX = 8;

export function Filters() {
  return (
    <Menu label={tHistory("filter.add")} icon={PlusIcon} worded form class="add">
      {/* The `key` prop resets the fields whenever the search changes. */}
      <Form key={JSON.stringify(asked.value)} held={asked.value} />
    </Menu>
  );
}

const agentChoices = (): Choice[] => choices.value?.agents.map((one) => ({ value: one.agent, label: colleagueLabel(one) })) ?? [];

function Form({ held }: { held: Asked }) {
  /** The text of the agent field, or null until the user edits the field. */
  const agent = useSignal<string | null>(null);
  const trouble = useSignal("");
  const isItems = viewOf(held) === "items";

  const submit = (form: HTMLFormElement) => {
    const fields = new FormData(form);
    const text = (name: string) => String(fields.get(name) ?? "").trim();
    const typed = text("agent");
    const agents = agentChoices();
    const choice = agent.value === null && typed ? { value: held["agent"] } : meant(agents, typed);
    if (typed && agents.length && !choice) {
      trouble.value = tHistory("filter.unknown", { name: isolate(typed) });
      return;
    }
    form.closest<HTMLElement>("[popover]")?.hidePopover();
    const same = PLAIN.filter((name) => fields.has(name)).map((name) => [name, text(name)]);
    ask(
      {
        ...Object.fromEntries(same),
        from: fromDay("from", text("from")),
        to: fromDay("to", text("to")),
        ...(isItems ? {} : { agent: choice?.value ?? typed }),
        tag: [...tagsOf(held), text("tag")].filter(Boolean).join(","),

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
        <Field label={tHistory("filter.from")} name="from" type="date" defaultValue={toDay("from", held["from"] ?? "")} />
        <Field label={tHistory("filter.to")} name="to" type="date" defaultValue={toDay("to", held["to"] ?? "")} />
      </div>
      {!isItems && (
        <Field
          label={tHistory("filter.contact")}
          hint={tHistory("find.hint")}
          name="contact"
          defaultValue={held["contact"] ?? ""}
        />
      )}
      {!isItems && isSupervisor.value && <Agent held={held["agent"] ?? ""} text={agent} trouble={trouble} />}
      {!isItems && <Selects held={held} />}
      <Button type="submit" primary>
        {tHistory("filter.go")}
      </Button>
    </form>
  );
}

function Selects({ held }: { held: Asked }) {
  const known = choices.value;
  const results = [...new Set(known?.services.flatMap(({ dispositions }) => dispositions))].sort((a, b) => a.localeCompare(b));
  const channels = [WEB, ...(known?.channels ?? []).map(({ channel }) => channel)];
  const activeTags = tagsOf(held);
  const tags = activeTags.length < TAGS_MAX ? availableTags().filter((tag) => !activeTags.includes(tag)) : [];
  const any = tHistory("filter.any");
  return (
    <div class="two">
      <Select name="queue" held={held} any={any} all={known?.queues.map(({ queue }) => [queue, queueTitle(queue)])} />
      <Select name="service" held={held} any={any} all={known?.services.map(({ service }) => [service, serviceTitle(service)])} />
      <Select name="state" held={held} any={any} all={STATES.map((state) => [state, tHistory(`state.${state}`)])} />
      <Select
        name="disposition"
        held={held}
        any={any}
        all={results.length ? results.map((code) => [code, resultName(code)]) : undefined}
      />
      <Select name="channel" held={held} any={any} all={channels.map((channel) => [channel, channelName(channel)])} />
      <Select
        name="missed_deadline"
        held={held}
        any={any}
        all={DEADLINES.map((deadline) => [deadline, tHistory(`deadline.${deadline}`)])}
      />
      {/* A chosen tag is added to the active tags. */}
      {tags.length > 0 && <Select name="tag" held={{}} any={any} all={tags.map((tag) => [tag, tagTitle(tag)])} />}
    </div>
  );
}

/** The agent filter. As a separate component, it re-renders on each keystroke without the other fields. */
function Agent({ held, text, trouble }: { held: string; text: Signal<string | null>; trouble: Signal<string> }) {
  const empty = useColleagues(() => (text.value ? [text.value] : []));
  return (
    <Choose
      name="agent"
      label={tHistory("filter.agent")}
      empty={empty}
      choices={agentChoices()}
      text={text.value ?? agentName(held)}
      onText={(next) => {
        text.value = next;
        trouble.value = "";
      }}
      trouble={trouble.value}
    />
  );
}

interface SelectProps {
  name: "queue" | "service" | "state" | "disposition" | "channel" | "missed_deadline" | "tag";
  held: Asked;
  any: string;
  /** The choices, as pairs of a value and a label. Without choices, the field accepts any text. */
  all: string[][] | undefined;
}

function Select({ name, held, any, all }: SelectProps) {
  const value = held[name] ?? "";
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
      emptyLabel={any}
      value={chosen.value}
      onChange={({ currentTarget }) => (chosen.value = currentTarget.value)}
    />
  );
}
