/** Invites a colleague. It takes effect at once, without the change panel. */

import { useSignal } from "@preact/signals";
import type { AccountLink } from "../../api/index.ts";
import { FormDialog } from "../../staff/parts/FormDialog.tsx";
import { useAction, useResource } from "../../staff/requests.ts";
import { Button, Field } from "../../ui/index.tsx";
import { isReadOnly, listEntries } from "../model/center.ts";
import type { Values } from "../model/values.ts";
import { entryName, errorText } from "../model/words.ts";
import { t } from "./i18n.ts";
import { LinkResult } from "./LinkResult.tsx";
import { createAgent, createLink } from "./requests.ts";

/** No role includes another, so each choice has those before it. */
const ROLES = ["agent", "supervisor", "admin"] as const;
const DEFAULT_CAPACITY = 3;
/** What the server accepts as a sign-in name. */
const ADDRESS_PATTERN = "[A-Za-z0-9][\\w.'+#\\-]*@[A-Za-z0-9.\\-]+";

interface InviteProps {
  /** For the header of a list. */
  primary?: boolean;
  /** Keys of the new agent. With `queues`, the dialog asks for neither unit nor queues. */
  values?: Values | undefined;
}

export default function Invite({ primary = false, values }: InviteProps) {
  const isOpen = useSignal(false);
  if (isReadOnly.value) return null;
  return (
    <>
      <Button small={primary} primary={primary} onClick={() => (isOpen.value = true)}>
        {t("invite.title")}
      </Button>
      {isOpen.value && <InviteDialog values={values} onClose={() => (isOpen.value = false)} />}
    </>
  );
}

function InviteDialog({ values, onClose }: InviteProps & { onClose: () => void }) {
  const { busy, error, run } = useAction(errorText);
  const link = useSignal<AccountLink | null>(null);
  /** If only the link failed, the next attempt must not create the agent again. */
  const createdName = useSignal("");
  const choices = useResource(() => Promise.all([readChoices("unit"), readChoices("queue")]), "");
  const [units = [], queues = []] = choices.data.value ?? [];
  const invite = async (fields: FormData) => {
    const text = (name: string) => String(fields.get(name) ?? "").trim();
    const name = text("email").toLowerCase();
    if (createdName.peek() !== name) {
      if ((await listEntries("agent", { q: name })).entries.some((entry) => entry.name === name)) {
        error.value = t("invite.exists");
        return;
      }
      const membership = { units: [text("unit") || (units[0]?.value ?? "")], queues: fields.getAll("queue").map(String) };
      const roles = ROLES.slice(0, Number(text("role")) + 1);
      await createAgent(name, { capacity: DEFAULT_CAPACITY, ...membership, ...values, nick: text("nick"), email: name, roles });
      createdName.value = name;
    }
    link.value = await createLink(name);
  };
  return (
    <FormDialog
      key={!link.value}
      title={t("invite.title")}
      action={link.value ? undefined : t("invite.send")}
      disabled={busy.value || !choices.data.value}
      error={error.value}
      onSubmit={(fields) => void run(() => invite(fields))}
      onClose={onClose}
    >
      {link.value ? (
        <LinkResult link={link.value} />
      ) : (
        <>
          <Field
            label={t("invite.email")}
            name="email"
            type="email"
            pattern={ADDRESS_PATTERN}
            maxLength={64}
            autocomplete="off"
            required
          />
          <Field label={t("invite.nick")} hint={t("invite.nickHint")} name="nick" maxLength={64} autocomplete="off" required />
          <Field
            label={t("invite.role")}
            name="role"
            choices={ROLES.map((role, at) => ({ value: String(at), label: t(`role.${role}`) }))}
          />
          {!values?.["queues"] && <UnitAndQueueFields units={units} queues={queues} />}
        </>
      )}
    </FormDialog>
  );
}

interface Choice {
  value: string;
  label: string;
  unit: unknown;
}

async function readChoices(section: string): Promise<Choice[]> {
  const { entries } = await listEntries(section, { limit: 200 });
  return entries.map((entry) => {
    const values = entry.values as Values;
    return { value: entry.name, label: entryName({ section, name: entry.name, values }), unit: values["unit"] };
  });
}

function UnitAndQueueFields({ units, queues }: { units: Choice[]; queues: Choice[] }) {
  const chosen = useSignal("");
  const offered = queues.filter(({ unit }) => unit === (chosen.value || units[0]?.value));
  return (
    <>
      {units.length > 1 && (
        <Field
          label={t("invite.unit")}
          name="unit"
          choices={units}
          onChange={({ currentTarget }) => (chosen.value = currentTarget.value)}
        />
      )}
      {offered.length > 0 && (
        <fieldset class="options">
          <legend>{t("invite.queues")}</legend>
          <div class="scrolls">
            {offered.map(({ value, label }) => (
              <label key={value} class="option">
                <input type="checkbox" name="queue" value={value} defaultChecked={offered.length === 1} />
                <span dir="auto">{label}</span>
              </label>
            ))}
          </div>
        </fieldset>
      )}
    </>
  );
}
