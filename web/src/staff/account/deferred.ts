import { deferred } from "../parts/deferred.tsx";

export const AccountStep = deferred(async () => (await import("./forms.tsx")).Step);
export const PasswordDialog = deferred(async () => (await import("./forms.tsx")).PasswordDialog);
export const SecondFactorDialog = deferred(async () => (await import("./forms.tsx")).SecondFactorDialog);
