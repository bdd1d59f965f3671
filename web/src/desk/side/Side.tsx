/** The right side: who the customer is, what was before, who is here, and what came of it. */

import { Button, CloseIcon } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";
import { Earlier } from "./Earlier.tsx";
import { Finish } from "./Finish.tsx";
import { Notes } from "./Notes.tsx";
import { People } from "./People.tsx";
import { Person } from "./Person.tsx";

import "./side.css";

interface SideProps {
  one: Conversation;
  /** In a narrow window it lies over the conversation while this is true. */
  isOpen: boolean;
  onClose: () => void;
}

export function Side({ one, isOpen, onClose }: SideProps) {
  const { phase, audience } = one.facts.value;
  return (
    <aside class={`side ${isOpen ? "open" : ""}`} aria-label={tDesk("person.title")}>
      <Button bare small class="fold" icon={CloseIcon} iconLabel={tDesk("person.close")} onClick={onClose} />
      <Person one={one} />
      <Earlier key={one.session} one={one} />
      <Notes one={one} />
      <People one={one} />
      {audience === "all" && <Finish one={one} hidden={phase === "done" || phase === "taking"} />}
    </aside>
  );
}
