/** The command palette: a searchable list of all commands, with their shortcuts. */

import { useSignal } from "@preact/signals";
import type { ContactSummary } from "../../api/index.ts";
import { contactDetail, contactName, useContactSearch } from "../../contacts/index.ts";
import { fold } from "../../i18n/fold.ts";
import { Dialog } from "../../staff/parts/Dialog.tsx";
import { useSuggestions } from "../../staff/parts/suggestions.ts";
import { PersonIcon, SearchIcon } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";
import type { Command } from "./commands.ts";
import { keyOf } from "./keys.ts";

import "./palette.css";

const GROUPS = ["here", "self", "others", "contacts"] as const;
/** The maximum number of rows per group: with an empty search box (`all`), and during a search (`found`). */
const ROWS_MAX = { all: 8, found: 12 };

/**
 * Returns the commands that match the search text. Each search word must be the start of a word in the label.
 */
export function findCommands(all: readonly Command[], text: string): Command[] {
  const words = fold(text).split(/\s+/).filter(Boolean);
  return all.filter(({ label }) => {
    const parts = fold(label).split(/[^\p{L}\p{N}]+/u);
    return words.every((word) => parts.some((part) => part.startsWith(word)));
  });
}

interface PaletteProps {
  /**
   * A snapshot of the commands, taken when the palette opened. A live list would move rows while the user is
   * choosing.
   */
  all: readonly Command[];
  customer: string;
  onContact: (contact: ContactSummary) => void;
  onClose: () => void;
}

export function Palette({ all, customer, onContact, onClose }: PaletteProps) {
  const text = useSignal("");
  const { contacts } = useContactSearch(text.value);
  const contactRows = contacts.map(
    (contact): Command => ({
      group: "contacts",
      label: contactName(contact),
      detail: contactDetail(contact),
      icon: PersonIcon,
      run: () => onContact(contact),
    }),
  );
  const found = [...findCommands(all, text.value), ...contactRows];
  const prompt = tDesk("commands.findContacts");
  const shown = GROUPS.map((group) => ({
    group,
    rows: found.filter((one) => one.group === group).slice(0, text.value ? ROWS_MAX.found : ROWS_MAX.all),
  })).filter(({ rows }) => rows.length);
  const rows = shown.flatMap((part) => part.rows);
  const run = (command: Command | undefined) => {
    if (!command) return;
    onClose();
    // Defer the command until the dialog has closed and restored the focus.
    setTimeout(command.run);
  };
  const list = useSuggestions({ id: "commands", count: rows.length, onPick: (row) => run(rows[row]), followsPointer: true });
  return (
    <Dialog label={tDesk("commands.title")} class="palette" onClose={onClose}>
      <div class="ask">
        <SearchIcon />
        <input
          class="grow"
          role="combobox"
          aria-expanded="true"
          aria-controls="commands"
          aria-activedescendant={list.activeId}
          aria-label={prompt}
          placeholder={prompt}
          onInput={({ currentTarget }) => {
            text.value = currentTarget.value;
            list.moveTo(0);
          }}
          onKeyDown={list.onKey}
        />
        <kbd>Esc</kbd>
      </div>
      <div id="commands" role="listbox" aria-label={tDesk("commands.title")} class="found">
        {shown.map(({ group, rows: part }) => (
          <div key={group} role="group" aria-labelledby={`group-${group}`}>
            <p id={`group-${group}`} class="group">
              {group === "here" ? tDesk("commands.here", { name: customer }) : tDesk(`commands.${group}`)}
            </p>
            {part.map((command) => {
              const row = rows.indexOf(command);
              const { icon: IconComponent, key, label, detail } = command;
              return (
                <div key={row} class="command" {...list.option(row)}>
                  <IconComponent />
                  <span class="grow cut" dir="auto">
                    {label} {detail && <span class="soft small-text">{detail}</span>}
                  </span>
                  {key && <kbd>{keyOf(key)}</kbd>}
                </div>
              );
            })}
          </div>
        ))}
        {rows.length === 0 && <p class="group">{tDesk("commands.none")}</p>}
      </div>
      <p class="how">
        <span>
          <kbd>↑</kbd> <kbd>↓</kbd> {tDesk("commands.choose")}
        </span>
        <span>
          <kbd>Enter</kbd> {tDesk("commands.do")}
        </span>
      </p>
    </Dialog>
  );
}
