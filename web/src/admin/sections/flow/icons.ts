import {
  BotIcon,
  BubbleIcon,
  CheckIcon,
  ClockIcon,
  GlobeIcon,
  HeadsetIcon,
  HelpIcon,
  type Icon,
  MailIcon,
  TagIcon,
  TransferIcon,
} from "../../../ui/index.tsx";
import type { Action } from "./steps.ts";

export const ACTION_ICONS: Record<Action, Icon> = {
  say: BubbleIcon,
  ask: HelpIcon,
  queue: HeadsetIcon,
  pass: TransferIcon,
  close: CheckIcon,
  bot: BotIcon,
  set: TagIcon,
  wait: ClockIcon,
  call: GlobeIcon,
  mail: MailIcon,
};
