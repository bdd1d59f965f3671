/** How an agent signs in, with a new link and the reset of their second factor. */

import { useSignal } from "@preact/signals";
import type { AccountLink } from "../../api/index.ts";
import { callStaff, retryStaff } from "../../staff/index.ts";
import { FormDialog } from "../../staff/parts/FormDialog.tsx";
import { problemText, useAction, useResource } from "../../staff/requests.ts";
import { Button } from "../../ui/index.tsx";
import { errorText } from "../model/words.ts";
import { t } from "./i18n.ts";
import { LinkResult } from "./LinkResult.tsx";
import { createLink } from "./requests.ts";

import "./accounts.css";

export default function Account({ agent }: { agent: string }) {
  const isOpen = useSignal(false);
  return (
    <>
      <Button small onClick={() => (isOpen.value = true)}>
        {t("account.title")}
      </Button>
      {isOpen.value && <AccountDialog agent={agent} onClose={() => (isOpen.value = false)} />}
    </>
  );
}

function AccountDialog({ agent, onClose }: { agent: string; onClose: () => void }) {
  const state = useResource(() => callStaff("GET /v1/admin/agents/{agent}/account", { path: { agent } }), agent);
  const { busy, error, run } = useAction(errorText);
  const link = useSignal<AccountLink | null>(null);
  const isConfirming = useSignal(false);
  const reset = async () => {
    await retryStaff("DELETE /v1/admin/agents/{agent}/second-factor", { path: { agent } });
    await state.load();
    isConfirming.value = false;
  };
  const shared = { disabled: busy.value, error: state.problem.value ? problemText(state.problem.value) : error.value, onClose };
  if (isConfirming.value) {
    return (
      <FormDialog
        key="reset"
        {...shared}
        title={t("factor.resetTitle")}
        action={t("factor.reset")}
        onSubmit={() => void run(reset)}
      >
        <p>{t("factor.resetExplain", { name: agent })}</p>
      </FormDialog>
    );
  }
  const { value: account } = state.data;
  return (
    <FormDialog key={!account} {...shared} title={t("account.title")}>
      {account && (
        <div class="admin-account">
          <p class="grow">
            <b>{t("account.password")}</b> {t(account.disabled ? "password.disabled" : `password.${account.password}`)}
          </p>
          {account.password !== "none" && (
            <Button small onClick={() => void run(async () => (link.value = await createLink(agent)))}>
              {t(account.password === "temporary" ? "link.invite" : "link.reset")}
            </Button>
          )}
        </div>
      )}
      {account?.password === "set" && !account.password_reset && !link.value && (
        <p class="soft">{t(account.email ? "password.noResets" : "password.noEmail")}</p>
      )}
      {busy.value ? <p role="status">{t("link.sending")}</p> : link.value && <LinkResult link={link.value} />}
      {account && account.password !== "none" && (
        <div class="admin-account">
          <p class="grow">
            <b>{t("account.factor")}</b>{" "}
            {t(account.second_factor ? "factor.on" : account.second_factor_required ? "factor.due" : "factor.off")}
          </p>
          {account.second_factor && (
            <Button small onClick={() => (isConfirming.value = true)}>
              {t("factor.reset")}
            </Button>
          )}
        </div>
      )}
    </FormDialog>
  );
}
