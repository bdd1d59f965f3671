/** Tags as chips, with a picker for those that the configuration declares. */

import { useSignal } from "@preact/signals";
import { tStaff } from "../../i18n/staff.ts";
import { Button, CloseIcon, TagIcon } from "../../ui/index.tsx";
import { tagTitle } from "../choices.ts";
import { isAdmin, isSupervisor } from "../me.ts";
import { exactMatch, filterChoices } from "./Combobox.tsx";
import { deferred } from "./deferred.tsx";
import { Menu } from "./Menu.tsx";
import { tintClass } from "./tint.ts";

const NewTag = deferred(async () => (await import("./NewTag.tsx")).NewTag);

/** Tags that the picker lists at once; typing finds the others. */
const ROWS_MAX = 12;

interface TagsProps {
  /** The accessible name of the list. */
  label: string;
  /** The label of the picker's button. */
  addLabel: string;
  tags: readonly string[];
  available: readonly string[];
  /** Without it, the tags are read-only. */
  onChange?: ((change: { add?: string[]; remove?: string[] }) => void) | undefined;
  /** Whether supervisors and admins can create a tag with the typed title. */
  creates?: boolean;
  /** The id of the picker, for `toggleMenu`. */
  id?: string;
}

export function Tags({ label, addLabel, tags, available, onChange, creates, id }: TagsProps) {
  const text = useSignal("");
  const creating = useSignal("");
  const mayCreate = creates && (isSupervisor.value || isAdmin.value);
  const unused = available.filter((tag) => !tags.includes(tag)).map((tag) => ({ value: tag, label: tagTitle(tag) }));
  const canAdd = onChange && (unused.length > 0 || mayCreate);
  if (tags.length === 0 && !canAdd) return null;
  const found = filterChoices(unused, text.value).slice(0, ROWS_MAX);
  const all = available.map((tag) => ({ value: tag, label: tagTitle(tag) }));
  const title = mayCreate && !exactMatch(all, text.value.trim()) ? text.value.trim() : "";
  const add = (tag: string | undefined, inside: Element) => {
    if (!tag && !title) return;
    inside.closest<HTMLElement>("[popover]")?.hidePopover();
    text.value = "";
    if (tag) onChange?.({ add: [tag] });
    else creating.value = title;
  };
  return (
    <div class="tags" role="group" aria-label={label}>
      {tags.map((tag) => (
        <span key={tag} class={`chip ${tintClass(tag)}`}>
          {tagTitle(tag)}
          {onChange && (
            <button
              type="button"
              aria-label={tStaff("tags.remove", { tag: tagTitle(tag) })}
              onClick={() => onChange({ remove: [tag] })}
            >
              <CloseIcon size="small" />
            </button>
          )}
        </span>
      ))}
      {canAdd && (
        <Menu {...(id ? { id } : {})} label={addLabel} icon={TagIcon} showsLabel>
          <input
            class="field"
            aria-label={tStaff("tags.find")}
            placeholder={tStaff("tags.find")}
            value={text.value}
            onInput={({ currentTarget }) => (text.value = currentTarget.value)}
            onKeyDown={(key) => {
              if (key.key !== "Enter" || key.isComposing) return;
              key.preventDefault();
              add(filterChoices(unused, key.currentTarget.value)[0]?.value, key.currentTarget);
            }}
          />
          {found.map(({ value, label: title }) => (
            <Button key={value} bare small onClick={({ currentTarget }) => add(value, currentTarget)}>
              {title}
            </Button>
          ))}
          {title && (
            <Button bare small onClick={({ currentTarget }) => add(undefined, currentTarget)}>
              {tStaff("tags.create", { tag: title })}
            </Button>
          )}
          {found.length === 0 && !title && <p class="soft">{tStaff("choose.none")}</p>}
        </Menu>
      )}
      {creating.value && (
        <NewTag title={creating.value} onCreated={(tag) => onChange?.({ add: [tag] })} onClose={() => (creating.value = "")} />
      )}
    </div>
  );
}
