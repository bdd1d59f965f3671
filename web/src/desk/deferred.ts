/** The parts of the desk that load after the first view. */

import { deferred } from "../staff/parts/deferred.tsx";

export const InviteDialog = deferred(async () => (await import("./collaboration/InviteDialog.tsx")).InviteDialog);
export const Articles = deferred(async () => (await import("./assist/index.ts")).Articles);
export const AssistBar = deferred(async () => (await import("./assist/index.ts")).AssistBar);
export const Summary = deferred(async () => (await import("./assist/index.ts")).Summary);
export const Translation = deferred(async () => (await import("./assist/index.ts")).Translation);
export const ActionCards = deferred(async () => (await import("./actions/index.ts")).ActionCards);
export const ActionPanel = deferred(async () => (await import("./actions/index.ts")).ActionPanel);
export const EmailBox = deferred(async () => (await import("./email/index.ts")).EmailBox);
export const NewMessage = deferred(async () => (await import("./email/index.ts")).NewMessage);
export const ReplyRecipients = deferred(async () => (await import("./email/index.ts")).ReplyRecipients);
export const KeyList = deferred(async () => (await import("./commands/KeyList.tsx")).KeyList);
export const Palette = deferred(async () => (await import("./commands/Palette.tsx")).Palette);

export const ParkDialog = deferred(async () => (await import("./parking/ParkDialog.tsx")).ParkDialog);
export const AwayDialog = deferred(async () => (await import("./list/AwayDialog.tsx")).AwayDialog);
export const BulkBar = deferred(async () => (await import("./inbox/BulkActions.tsx")).BulkBar);
export const Reply = deferred(async () => (await import("./followUps/Reply.tsx")).Reply);
export const AfterClose = deferred(async () => (await import("./corrections/AfterClose.tsx")).AfterClose);
export const MergeDialog = deferred(async () => (await import("./corrections/MergeDialog.tsx")).MergeDialog);
export const Routing = deferred(async () => (await import("../routing/Routing.tsx")).Routing);
export const Finder = deferred(async () => (await import("./search/index.ts")).Finder);
export const ItemSheet = deferred(async () => (await import("./search/index.ts")).ItemSheet);
export const Matches = deferred(async () => (await import("./search/index.ts")).Matches);
export const RecordDetails = deferred(async () => (await import("./search/index.ts")).RecordDetails);
export const Directory = deferred(async () => (await import("./inbox/Directory.tsx")).Directory);
export const SavedViews = deferred(async () => (await import("./preferences/SavedViews.tsx")).SavedViews);
export const SaveView = deferred(async () => (await import("./preferences/SavedViews.tsx")).SaveView);
export const NotificationsDialog = deferred(async () => (await import("./preferences/Notifications.tsx")).NotificationsDialog);
