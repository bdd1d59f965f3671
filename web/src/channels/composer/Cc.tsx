/** The Cc addresses of the next email. They are stored with the conversation, so that files have them too. */

import type { ConversationModel } from "../../conversation/index.ts";
import { Button, CloseIcon, PlusIcon } from "../../ui/index.tsx";
import { addressesIn, CC, isAddress, REPLY_CC, WRITTEN_TO } from "../email.ts";
import { tChannel } from "../i18n.ts";

const CC_MAX = 10;

type Userdata = Readonly<Record<string, string>>;

/** Includes a change that the server has not confirmed yet. */
export function replyCc({ outbox }: ConversationModel, data: Userdata): string[] {
  const pending = outbox.value.flatMap(({ frame, state }) =>
    frame.op === "data" && state !== "refused" ? (frame.set?.[REPLY_CC] ?? []) : [],
  );
  return addressesIn(pending.at(-1) ?? data[REPLY_CC]).filter(isAddress);
}

export function Cc({ model, data }: { model: ConversationModel; data: Userdata }) {
  const chosen = replyCc(model, data);
  const known = [...chosen, ...addressesIn(data[WRITTEN_TO])];
  const suggested = addressesIn(data[CC]).filter((address) => isAddress(address) && !known.includes(address));
  const store = (addresses: string[]) => model.thread.post({ op: "data", set: { [REPLY_CC]: addresses.join(", ") } });
  /** Invalid text stays in the field, which then keeps the form from sending. */
  const addTyped = (field: HTMLInputElement) => {
    const all = [...new Set([...chosen, ...addressesIn(field.value)])];
    if (all.length > CC_MAX || !all.every(isAddress)) return field.setCustomValidity(tChannel("email.badCc"));
    if (all.length > chosen.length) store(all);
    field.value = "";
  };
  return (
    <fieldset class="email-cc" aria-label="Cc">
      Cc:
      {chosen.map((address) => (
        <span key={address} class="chip">
          <bdi class="cut">{address}</bdi>
          <Button
            bare
            small
            icon={CloseIcon}
            iconLabel={tChannel("email.remove", { address })}
            onClick={() => store(chosen.filter((other) => other !== address))}
          />
        </span>
      ))}
      {suggested.slice(0, CC_MAX - chosen.length).map((address) => (
        <Button key={address} bare small icon={PlusIcon} onClick={() => store([...chosen, address])}>
          <span class="cut">{tChannel("email.add", { address })}</span>
        </Button>
      ))}
      <input
        inputMode="email"
        autocomplete="off"
        aria-label={tChannel("email.addCc")}
        placeholder={tChannel("email.addCc")}
        onInput={({ currentTarget }) => currentTarget.setCustomValidity("")}
        onBlur={({ currentTarget }) => addTyped(currentTarget)}
        onKeyDown={(key) => {
          if (key.key !== "Enter" || key.isComposing) return;
          key.preventDefault();
          addTyped(key.currentTarget);
          key.currentTarget.reportValidity();
        }}
      />
    </fieldset>
  );
}
