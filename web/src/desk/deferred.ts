/** The parts of the desk that load after the first view. */

import { deferred } from "../staff/parts/deferred.tsx";

export const InviteDialog = deferred(async () => (await import("./collaboration/InviteDialog.tsx")).InviteDialog);
export const Articles = deferred(async () => (await import("./assist/index.ts")).Articles);
export const AssistBar = deferred(async () => (await import("./assist/index.ts")).AssistBar);
export const Summary = deferred(async () => (await import("./assist/index.ts")).Summary);
export const Translation = deferred(async () => (await import("./assist/index.ts")).Translation);
export const KeyList = deferred(async () => (await import("./commands/KeyList.tsx")).KeyList);
export const Palette = deferred(async () => (await import("./commands/Palette.tsx")).Palette);
export const FollowUpSheet = deferred(async () => (await import("./followUps/FollowUpSheet.tsx")).FollowUpSheet);
export const ParkDialog = deferred(async () => (await import("./parking/ParkDialog.tsx")).ParkDialog);
export const Preview = deferred(async () => (await import("./parking/Preview.tsx")).Preview);
export const Inbox = deferred(async () => (await import("./inbox/Inbox.tsx")).Inbox);
export const Directory = deferred(async () => (await import("./inbox/Directory.tsx")).Directory);
