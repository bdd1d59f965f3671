/** The menu of less common actions on an open conversation. */

import { Menu } from "../../staff/parts/Menu.tsx";
import { Button, MoreIcon } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";

export function MoreMenu({ conversation, isServing }: { conversation: Conversation; isServing: boolean }) {
  return (
    <Menu label={tDesk("more.title")} icon={MoreIcon}>
      {isServing && (
        <Button bare onClick={() => conversation.close()}>
          {tDesk("more.close")}
        </Button>
      )}
      <Button bare onClick={() => conversation.leave()}>
        {tDesk(isServing ? "more.leave" : "more.leaveCoaching")}
      </Button>
    </Menu>
  );
}
