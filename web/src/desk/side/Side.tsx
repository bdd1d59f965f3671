/** The right side: who the customer is, what was before, who is here, and what came of it. */

import { hasLevel3, serviceOf } from "../../staff/choices.ts";
import { Button, CloseIcon } from "../../ui/index.tsx";
import { Articles } from "../deferred.ts";
import { tDesk } from "../i18n.ts";
import { Park } from "../parking/Park.tsx";
import type { Conversation } from "../state/conversation.ts";
import type { Desk } from "../state/desk.ts";
import { Contact } from "./Contact.tsx";
import { Earlier } from "./Earlier.tsx";
import { Finish } from "./Finish.tsx";
import { Notes } from "./Notes.tsx";
import { People } from "./People.tsx";
import { Person } from "./Person.tsx";

import "./side.css";

interface SideProps {
  desk: Desk;
  one: Conversation;
  /** In a narrow window it lies over the conversation while this is true. */
  isOpen: boolean;
  onClose: () => void;
}

export function Side({ desk, one, isOpen, onClose }: SideProps) {
  const { phase, audience, invitedAs, service } = one.facts.value;
  return (
    <aside class={`side ${isOpen ? "open" : ""}`} aria-label={tDesk("person.title")}>
      <Button bare small class="fold" icon={CloseIcon} iconLabel={tDesk("person.close")} onClick={onClose} />
      {hasLevel3() && phase !== "taking" ? (
        <Contact desk={desk} one={one} />
      ) : (
        <>
          <Person one={one} />
          {!hasLevel3() && <Earlier key={one.session} one={one} />}
        </>
      )}
      {phase === "open" && serviceOf(service)?.assist && <Articles one={one} />}
      <Notes one={one} />
      <People one={one} />
      {audience === "all" && !invitedAs && <Finish one={one} hidden={phase === "done" || phase === "taking"} />}
      {one.canPark && <Park one={one} />}
    </aside>
  );
}
