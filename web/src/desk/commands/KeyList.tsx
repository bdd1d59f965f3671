/** The list of keyboard shortcuts. To change one, the user selects it and presses the new keys. */

import { useSignal } from "@preact/signals";
import { availableTags, choices, hasInbox, mayPark } from "../../staff/choices.ts";
import { Dialog } from "../../staff/parts/Dialog.tsx";
import { Button } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";
import { changeKey, FIXED_KEYS, KEYS, type KeyName, keyOf, shortcutOf } from "./keys.ts";

import "./palette.css";

const LABELS: Record<KeyName, Parameters<typeof tDesk>[0]> = {
  commands: "commands.title",
  keys: "keys.title",
  accept: "keys.accept",
  decline: "keys.decline",
  ready: "own.toggle",
  next: "keys.next",
  previous: "keys.previous",
  nth: "keys.nth",
  whisper: "write.toColleagues",
  transfer: "transfer.long",
  person: "person.long",
  finish: "finish.long",
  part: "keys.part",
  write: "keys.write",
  invite: "invite.long",
  tag: "tags.add",
  park: "park.long",
  sendAndPark: "park.send",
  sendAndComplete: "finish.send",
};

/** False for the key of a feature that is not configured. */
function isAvailable(name: KeyName): boolean {
  if (name === "park" || name === "sendAndPark") return hasInbox() || !!choices.value?.services.some(mayPark);
  if (name === "sendAndComplete") return hasInbox();
  if (name === "tag") return availableTags().length > 0;
  return true;
}

export function KeyList({ onClose }: { onClose: () => void }) {
  const editedKey = useSignal<KeyName | null>(null);
  const error = useSignal("");
  const take = (key: KeyboardEvent, name: KeyName) => {
    if (editedKey.value !== name || ["Control", "Alt", "Shift", "Meta", "Tab"].includes(key.key)) return;
    key.preventDefault();
    key.stopPropagation();
    const next = key.key === "Escape" ? null : shortcutOf(key);
    // A shortcut needs Ctrl, Alt or a function key. Otherwise its character could no longer be typed.
    const isValid = next === null || /^(Ctrl|Alt) |^F\d+$/.test(next);
    error.value = isValid && changeKey(name, next) ? "" : tDesk(isValid ? "keys.taken" : "keys.bare", { key: next ?? "" });
    editedKey.value = null;
  };
  return (
    <Dialog label={tDesk("keys.title")} class="key-list" onClose={onClose}>
      <h2>{tDesk("keys.title")}</h2>
      <dl>
        {(Object.keys(KEYS) as KeyName[]).filter(isAvailable).map((name) => (
          <div key={name}>
            <dt>{tDesk(LABELS[name])}</dt>
            <dd>
              {FIXED_KEYS.includes(name) ? (
                <kbd>{keyOf(name)}</kbd>
              ) : (
                <button
                  type="button"
                  aria-label={tDesk("keys.change", { command: tDesk(LABELS[name]), key: keyOf(name) })}
                  onClick={() => (editedKey.value = name)}
                  onKeyDown={(key) => take(key, name)}
                  onBlur={() => (editedKey.value = null)}
                >
                  <kbd>{editedKey.value === name ? tDesk("keys.press") : keyOf(name)}</kbd>
                </button>
              )}
            </dd>
          </div>
        ))}
      </dl>
      <p class="trouble" role="alert">
        {error.value}
      </p>
      <div class="row">
        <span class="grow small-text soft">{tDesk("keys.how")}</span>
        <Button onClick={onClose}>{tDesk("keys.close")}</Button>
      </div>
    </Dialog>
  );
}
