/** Actions on agents that take effect at once, without the change panel. */

import { useSignal } from "@preact/signals";
import type { ResetPassword } from "../../api/index.ts";
import { retryStaff } from "../../staff/index.ts";
import { FormDialog } from "../../staff/parts/FormDialog.tsx";
import { useAction } from "../../staff/requests.ts";
import { uid } from "../../transport/index.ts";
import { Button, DownloadIcon } from "../../ui/index.tsx";
import { tAdmin as t } from "../i18n.ts";
import { activeVersion, isReadOnly, noteVersion, noteVersionIfStale, TIMEOUT_MS } from "../model/center.ts";
import { errorText } from "../model/words.ts";
import { Copyable } from "../parts/Copy.tsx";
import { lazy } from "../shell/Lazy.tsx";

const Account = lazy(() => import("../accounts/Account.tsx"));
export const Invite = lazy(() => import("../accounts/Invite.tsx"));

export function AgentActions({ agent }: { agent: string }) {
  return (
    <>
      <Account agent={agent} />
      {!isReadOnly.value && <ResetPasswords agents={[agent]} />}
      <SignOutEverywhere agent={agent} />
    </>
  );
}

/** Temporary passwords are in the page only until the dialog closes, so it offers a file for several. */
function download(passwords: ResetPassword[]): void {
  // A spreadsheet would take a leading sign for a formula.
  const rows = passwords.map(({ name, password }) => `${name.replace(/^[+@-]/, "'$&")},${password}\r\n`);
  const href = URL.createObjectURL(new Blob(["name,password\r\n", ...rows], { type: "text/csv" }));
  Object.assign(document.createElement("a"), { href, download: "passwords.csv" }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

export function ResetPasswords({ agents, onDone }: { agents: string[]; onDone?: () => void }) {
  const isOpen = useSignal(false);
  const passwords = useSignal<ResetPassword[] | null>(null);
  const { busy, error, run } = useAction(errorText);
  const values = { count: agents.length, name: agents[0] ?? "" };
  const reset = async () => {
    const header = { "If-Match": String(activeVersion.peek()), "Idempotency-Key": uid() };
    const outcome = await noteVersionIfStale(
      retryStaff("POST /v1/admin/config/password-resets", { header, body: { agents }, timeoutMs: TIMEOUT_MS }),
    );
    passwords.value = outcome.passwords;
    noteVersion(outcome.version);
  };
  const close = () => {
    if (passwords.value) onDone?.();
    isOpen.value = false;
    passwords.value = null;
  };
  const [only, second] = passwords.value ?? [];
  return (
    <>
      <Button small onClick={() => (isOpen.value = true)}>
        {t("agent.reset", values)}
      </Button>
      {isOpen.value && (
        <FormDialog
          title={t("agent.reset", values)}
          action={passwords.value ? undefined : t("agent.resetNow")}
          disabled={busy.value}
          error={error.value}
          onSubmit={() => void run(reset)}
          onClose={close}
        >
          <p role="status">{t(!passwords.value ? "agent.resetExplain" : "agent.resetDone", values)}</p>
          {only && !second && <Copyable text={only.password} label={t("agent.temporary")} />}
          {second && (
            <Button icon={DownloadIcon} onClick={() => download(passwords.value ?? [])}>
              {t("agent.download")}
            </Button>
          )}
        </FormDialog>
      )}
    </>
  );
}

function SignOutEverywhere({ agent }: { agent: string }) {
  const step = useSignal<"closed" | "asking" | "done">("closed");
  const { busy, error, run } = useAction(errorText);
  const signOut = async () => {
    await retryStaff("POST /v1/admin/agents/{agent}/sign-out", { path: { agent } });
    step.value = "done";
  };
  return (
    <>
      <Button small onClick={() => (step.value = "asking")}>
        {t("agent.signOut")}
      </Button>
      {step.value !== "closed" && (
        <FormDialog
          title={t("agent.signOut")}
          action={step.value === "asking" ? t("agent.signOutNow") : undefined}
          disabled={busy.value}
          error={error.value}
          onSubmit={() => void run(signOut)}
          onClose={() => (step.value = "closed")}
        >
          <p role="status">{t(step.value === "asking" ? "agent.signOutExplain" : "agent.signOutDone", { name: agent })}</p>
        </FormDialog>
      )}
    </>
  );
}
