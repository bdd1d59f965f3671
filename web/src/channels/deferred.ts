/** The channel dialogs that load after the first view. */

import { deferred } from "../staff/parts/deferred.tsx";

export const NewMessageDialog = deferred(async () => (await import("./contact/NewMessage.tsx")).NewMessageDialog);
