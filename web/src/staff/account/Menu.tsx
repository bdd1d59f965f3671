/** The account menu of the staff pages. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { StaffLanguage } from "../../api/index.ts";
import { STAFF_LANGUAGES, tStaff } from "../../i18n/staff.ts";
import { preferredLanguage } from "../../i18n/translate.ts";
import { Avatar, Button, Field } from "../../ui/index.tsx";
import { readPreferences, saveLanguage } from "../language.ts";
import { me, signOut } from "../me.ts";
import { ErrorLine } from "../parts/FormDialog.tsx";
import { problemText } from "../requests.ts";
import { PasswordDialog, SecondFactorDialog } from "./deferred.ts";

export function AccountMenu() {
  const name = me.value?.nick ?? me.value?.agent ?? "";
  const isOpen = useSignal(false);
  const dialog = useSignal<"password" | "secondFactor" | null>(null);
  const close = () => (dialog.value = null);
  useEffect(() => void readPreferences(), []);
  return (
    <div class="self">
      <button type="button" popovertarget="self" aria-label={tStaff("self.menu", { name })} title={name}>
        <Avatar name={name} highlighted />
      </button>
      <div id="self" popover="auto" class="menu" onBeforeToggle={({ newState }) => (isOpen.value = newState === "open")}>
        <p>
          <b dir="auto">{name}</b>
        </p>
        {isOpen.value && <Language />}
        <Button small popovertarget="self" onClick={() => (dialog.value = "password")}>
          {tStaff("password.change")}
        </Button>
        <Button small popovertarget="self" onClick={() => (dialog.value = "secondFactor")}>
          {tStaff("self.secondFactor")}
        </Button>
        <Button small onClick={() => void signOut()}>
          {tStaff("self.signOut")}
        </Button>
      </div>
      {dialog.value === "password" && <PasswordDialog onClose={close} />}
      {dialog.value === "secondFactor" && <SecondFactorDialog onClose={close} />}
    </div>
  );
}

function Language() {
  const error = useSignal("");
  const choose = (code: string) => {
    error.value = "";
    saveLanguage((code as StaffLanguage) || null).catch((problem) => (error.value = problemText(problem)));
  };
  const ownName = (code: string) => new Intl.DisplayNames(code, { type: "language" }).of(code) ?? code;
  return (
    <>
      <Field
        label={tStaff("self.language")}
        emptyLabel={tStaff("self.browserLanguage")}
        choices={STAFF_LANGUAGES.map((value) => ({ value, label: ownName(value) }))}
        value={preferredLanguage.value ?? ""}
        onChange={({ currentTarget: { value } }) => choose(value)}
      />
      <ErrorLine text={error.value} />
    </>
  );
}
