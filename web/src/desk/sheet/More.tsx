/** What is done seldom with a conversation that is open. */

import { Menu } from "../../staff/parts/Menu.tsx";
import { Button, MoreIcon } from "../../ui/index.tsx";
import { sayDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";

export function More({ one, isServing }: { one: Conversation; isServing: boolean }) {
  return (
    <Menu label={sayDesk("more.title")} icon={MoreIcon}>
      {isServing && (
        <Button bare onClick={() => one.talk.thread.post({ op: "close" })}>
          {sayDesk("more.close")}
        </Button>
      )}
      <Button bare onClick={() => one.leave()}>
        {sayDesk(isServing ? "more.leave" : "more.leaveCoaching")}
      </Button>
    </Menu>
  );
}
