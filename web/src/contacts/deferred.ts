/** The contact dialogs that load after the first view. */

import { deferred } from "../staff/parts/deferred.tsx";

export const ContactDialog = deferred(async () => (await import("./dialogs/ContactDialog.tsx")).ContactDialog);
export const EditDialog = deferred(async () => (await import("./dialogs/EditDialog.tsx")).EditDialog);
export const FindDialog = deferred(async () => (await import("./dialogs/FindDialog.tsx")).FindDialog);
export const MergeDialog = deferred(async () => (await import("./dialogs/MergeDialog.tsx")).MergeDialog);
