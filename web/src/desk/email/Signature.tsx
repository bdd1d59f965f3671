/** The choices of an email's quote and signature, and the form for the agent's own signature. */

import { useSignal } from "@preact/signals";
import { callStaff } from "../../staff/me.ts";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { useAction } from "../../staff/requests.ts";
import { Button, EditIcon, Field } from "../../ui/index.tsx";
import type { Draft } from "./draft.ts";
import { tEmail } from "./i18n.ts";
import { emailSettings, readSettings } from "./send.ts";

export const OptionToggle = ({ draft, name }: { draft: Draft; name: "quote" | "signature" }) => (
  <label>
    <input
      type="checkbox"
      checked={draft.options[name] !== false}
      onChange={({ currentTarget }) => draft.change({ [name]: currentTarget.checked })}
    />
    {tEmail(name)}
  </label>
);

export function Signature({ draft, channel, signature }: { draft: Draft; channel: string; signature: string }) {
  const edited = useSignal<string | null>(null);
  const { busy, error, run } = useAction();
  const save = (signature: string | null) =>
    run(async () => {
      await callStaff("PUT /v1/agents/me/signature", { body: { signature, channel } });
      await Promise.all(Object.keys(emailSettings.value).map(readSettings));
      edited.value = null;
    });
  return (
    <>
      {signature && <OptionToggle draft={draft} name="signature" />}
      <Button
        bare
        small
        icon={EditIcon}
        iconLabel={signature ? tEmail("editSignature") : undefined}
        aria-expanded={edited.value !== null}
        onClick={() => (edited.value = edited.value === null ? signature : null)}
      >
        {!signature && tEmail("signature")}
      </Button>
      {edited.value !== null && (
        <div class="email-signature">
          <Field
            label={tEmail("ownSignature")}
            lines={3}
            value={edited.value}
            onInput={({ currentTarget }) => (edited.value = currentTarget.value)}
          />
          <ErrorLine text={error.value} />
          <div class="row">
            <Button small disabled={busy.value} onClick={() => save(edited.value)}>
              {tEmail("saveSignature")}
            </Button>
            <Button bare small disabled={busy.value} onClick={() => save(null)}>
              {tEmail("defaultSignature")}
            </Button>
          </div>
        </div>
      )}
    </>
  );
}
