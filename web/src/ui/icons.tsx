/**
 * Icons on a 16 px grid, with round 1.5 px strokes, no fill and no company logos. They are decorative: each
 * needs a text beside it or a button label. `mirror` flips a forward arrow on right-to-left pages.
 */

import type { ComponentChildren, JSX } from "preact";
import { LOGO_PATH } from "./logo.ts";

interface IconProps {
  /** 14 or 20 px instead of 16, at the default font size. */
  size?: "small" | "large";
  mirror?: boolean;
  class?: string;
}

export type Icon = (props: IconProps) => JSX.Element;

const icon =
  (draw: () => ComponentChildren): Icon =>
  ({ size, mirror, class: more }) => (
    <svg class={`icon ${size ?? ""} ${mirror ? "turn" : ""} ${more ?? ""}`} viewBox="0 0 16 16" aria-hidden="true">
      {draw()}
    </svg>
  );

export const LogoIcon = /* @__PURE__ */ icon(() => <path d={LOGO_PATH} transform="scale(0.667)" stroke-width="1.7" />);
export const DeskIcon = /* @__PURE__ */ icon(() => (
  <>
    <rect x="2" y="2.5" width="12" height="11" rx="2" />
    <path d="M6 2.5v11M8.5 6h3M8.5 9h3" />
  </>
));
export const GaugeIcon = /* @__PURE__ */ icon(() => (
  <>
    <path d="M3 12.5a6.2 6.2 0 1 1 10 0" />
    <path d="M8 9.5 10.3 6M8 9.5h0" />
  </>
));
export const HistoryIcon = /* @__PURE__ */ icon(() => (
  <>
    <path d="M2.5 8a5.6 5.6 0 1 0 1.9-4.2L2.5 5.5" />
    <path d="M2.5 2.5v3h3M8 5v3.2l2 1.3" />
  </>
));
export const ChartIcon = /* @__PURE__ */ icon(() => <path d="M2.5 2.5v11h11M6 11V8M9 11V4.5M12 11V6.5" />);
export const SlidersIcon = /* @__PURE__ */ icon(() => (
  <>
    <path d="M2 5h6M11.6 5H14M2 11h2.2M7.8 11H14" />
    <circle cx="9.8" cy="5" r="1.8" />
    <circle cx="6" cy="11" r="1.8" />
  </>
));
export const DownIcon = /* @__PURE__ */ icon(() => <path d="M4.5 6.3 8 9.8l3.5-3.5" />);
export const SearchIcon = /* @__PURE__ */ icon(() => (
  <>
    <circle cx="7" cy="7" r="4.5" />
    <path d="M10.4 10.4 14 14" />
  </>
));
export const PhoneIcon = /* @__PURE__ */ icon(() => (
  <>
    <path d="M2.4 13.6l.8-2.8a5.9 5.9 0 1 1 2.2 2.1z" />
    <path d="M6 6c0 2.3 1.7 4 4 4" />
  </>
));
export const SmsIcon = /* @__PURE__ */ icon(() => (
  <>
    <path d="M3.5 3h9A1.5 1.5 0 0 1 14 4.5v5a1.5 1.5 0 0 1-1.5 1.5H7.5L4.5 13.5V11h-1A1.5 1.5 0 0 1 2 9.5v-5A1.5 1.5 0 0 1 3.5 3z" />
    <path d="M5.3 7h0M8 7h0M10.7 7h0" />
  </>
));
export const WebIcon = /* @__PURE__ */ icon(() => (
  <>
    <rect x="2" y="3" width="12" height="10" rx="2" />
    <path d="M2 6.3h12" />
  </>
));
export const PlaneIcon = /* @__PURE__ */ icon(() => (
  <>
    <path d="M14 2.5 2 7.2l4.3 1.9L8.5 13.5z" />
    <path d="M14 2.5 6.3 9.1" />
  </>
));
export const CameraIcon = /* @__PURE__ */ icon(() => (
  <>
    <rect x="2.5" y="2.5" width="11" height="11" rx="3" />
    <circle cx="8" cy="8" r="2.4" />
    <path d="M11.2 4.8h0" />
  </>
));
export const MailIcon = /* @__PURE__ */ icon(() => (
  <>
    <rect x="2" y="3.5" width="12" height="9" rx="1.5" />
    <path d="M2.5 4.5 8 8.7l5.5-4.2" />
  </>
));
export const AnchorIcon = /* @__PURE__ */ icon(() => (
  <>
    <circle cx="8" cy="3.4" r="1.4" />
    <path d="M8 4.8V14M5.5 7.2h5M2.8 9.3c0 2.8 2.3 4.7 5.2 4.7s5.2-1.9 5.2-4.7" />
  </>
));
export const HeadsetIcon = /* @__PURE__ */ icon(() => (
  <>
    <path d="M3 10V8a5 5 0 0 1 10 0v2" />
    <rect x="2" y="9.3" width="2.6" height="4" rx="1" />
    <rect x="11.4" y="9.3" width="2.6" height="4" rx="1" />
  </>
));
export const TransferIcon = /* @__PURE__ */ icon(() => (
  <path d="M2.5 5.3h10.2M10 2.6l2.7 2.7L10 8M13.5 10.7H3.3M6 8l-2.7 2.7L6 13.4" />
));
export const MoreIcon = /* @__PURE__ */ icon(() => <path d="M3.5 8h0M8 8h0M12.5 8h0" stroke-width="2" />);
export const VerifiedIcon = /* @__PURE__ */ icon(() => (
  <>
    <path d="M8 1.8l5 1.8v4c0 3.2-2.1 5.4-5 6.6-2.9-1.2-5-3.4-5-6.6v-4z" />
    <path d="M5.8 8l1.6 1.6 3-3.4" />
  </>
));
export const CheckIcon = /* @__PURE__ */ icon(() => <path d="M3.3 8.6l3 3 6.4-7.2" />);
export const EyeOffIcon = /* @__PURE__ */ icon(() => (
  <path d="M6.3 4.2A6.5 6.5 0 0 1 8 4c3.9 0 6.2 4 6.2 4a11 11 0 0 1-1.7 2.1M4 5.3A10.5 10.5 0 0 0 1.8 8S4.1 12 8 12c1 0 1.9-.3 2.7-.6M2.5 2.5l11 11" />
));
export const EyeIcon = /* @__PURE__ */ icon(() => (
  <>
    <path d="M1.8 8S4.1 4 8 4s6.2 4 6.2 4-2.3 4-6.2 4S1.8 8 1.8 8z" />
    <circle cx="8" cy="8" r="1.7" />
  </>
));
export const CopyIcon = /* @__PURE__ */ icon(() => (
  <>
    <rect x="2.5" y="2.5" width="8" height="8" rx="1.5" />
    <path d="M13.5 6v6a1.5 1.5 0 0 1-1.5 1.5H6" />
  </>
));
export const ChecksIcon = /* @__PURE__ */ icon(() => <path d="M1.3 8.6l3 3L10.5 4.4M7.6 10.9l.7.7L14.7 4.4" />);
export const ClockIcon = /* @__PURE__ */ icon(() => (
  <>
    <circle cx="8" cy="8" r="5.8" />
    <path d="M8 4.8V8l2.2 1.4" />
  </>
));
export const OfflineIcon = /* @__PURE__ */ icon(() => (
  <path d="M2 6.5a9 9 0 0 1 3.2-2M8 3.8c2.3 0 4.4 1 6 2.7M4.6 9.3a5 5 0 0 1 2.6-1.4M8 12.3h0M2.5 2.5l11 11" />
));
export const RightIcon = /* @__PURE__ */ icon(() => <path d="M6.3 4.5 9.8 8l-3.5 3.5" />);
export const SlashIcon = /* @__PURE__ */ icon(() => (
  <>
    <rect x="2.5" y="2.5" width="11" height="11" rx="2.5" />
    <path d="M9.3 5.3l-2.6 5.4" />
  </>
));
export const ClipIcon = /* @__PURE__ */ icon(() => (
  <path d="M13 7.5 8 12.6a3 3 0 0 1-4.3-4.3l5.3-5.2a2 2 0 0 1 2.9 2.9L6.7 11a1 1 0 0 1-1.4-1.4L9.8 5" />
));
export const SmileIcon = /* @__PURE__ */ icon(() => (
  <>
    <circle cx="8" cy="8" r="5.8" />
    <path d="M5.5 9.6c1.2 1.6 3.8 1.6 5 0M6.2 6.3h0M9.8 6.3h0" />
  </>
));
export const ListIcon = /* @__PURE__ */ icon(() => <path d="M6 4h8M6 8h8M6 12h8M2.6 4h0M2.6 8h0M2.6 12h0" />);
export const SendIcon = /* @__PURE__ */ icon(() => <path d="M3 8h9.5M8.5 4l4 4-4 4" />);
export const UnverifiedIcon = /* @__PURE__ */ icon(() => (
  <path stroke-dasharray="2 2.2" d="M8 1.8l5 1.8v4c0 3.2-2.1 5.4-5 6.6-2.9-1.2-5-3.4-5-6.6v-4z" />
));
export const AddPersonIcon = /* @__PURE__ */ icon(() => (
  <>
    <circle cx="6.5" cy="5.5" r="2.5" />
    <path d="M2 13.5c0-2.7 2-4 4.5-4s4.5 1.3 4.5 4M13 4.5v4M11 6.5h4" />
  </>
));
export const PlusIcon = /* @__PURE__ */ icon(() => <path d="M8 3v10M3 8h10" />);
export const CalendarIcon = /* @__PURE__ */ icon(() => (
  <>
    <rect x="2.5" y="3.5" width="11" height="10" rx="2" />
    <path d="M2.5 6.8h11M5.5 2v2.5M10.5 2v2.5" />
  </>
));
export const GlobeIcon = /* @__PURE__ */ icon(() => (
  <>
    <circle cx="8" cy="8" r="5.8" />
    <path d="M2.2 8h11.6M8 2.2c3.2 3.4 3.2 8.2 0 11.6M8 2.2c-3.2 3.4-3.2 8.2 0 11.6" />
  </>
));
export const DownloadIcon = /* @__PURE__ */ icon(() => <path d="M8 2.5v7M5 6.8l3 3 3-3M3 13h10" />);
export const CloseIcon = /* @__PURE__ */ icon(() => <path d="M4 4l8 8M12 4l-8 8" />);
export const BubbleIcon = /* @__PURE__ */ icon(() => (
  <path d="M4 2.8h8A2.2 2.2 0 0 1 14.2 5v4.3a2.2 2.2 0 0 1-2.2 2.2H8.2L4.8 14v-2.5H4a2.2 2.2 0 0 1-2.2-2.2V5A2.2 2.2 0 0 1 4 2.8z" />
));
export const UpIcon = /* @__PURE__ */ icon(() => <path d="M8 13V3.5M4 7.5l4-4 4 4" />);
export const BotIcon = /* @__PURE__ */ icon(() => (
  <>
    <rect x="3" y="5.5" width="10" height="7.5" rx="2" />
    <path d="M8 5.5V2.8M6 9.2h0M10 9.2h0" />
  </>
));
export const FileIcon = /* @__PURE__ */ icon(() => <path d="M4 2h5l3.5 3.5V14H4zM9 2v3.5h3.5" />);
export const StarIcon = /* @__PURE__ */ icon(() => (
  <path d="M8 2l1.8 3.8 4.2.5-3.1 2.9.8 4.1L8 11.3l-3.7 2 .8-4.1L2 6.3l4.2-.5z" />
));
export const WarningIcon = /* @__PURE__ */ icon(() => <path d="M8 2.5 14.2 13H1.8zM8 6.5v3M8 11.2h0" />);
export const BellIcon = /* @__PURE__ */ icon(() => <path d="M4 11V7.5a4 4 0 0 1 8 0V11l1 1.5H3zM7 14.5h2" />);
export const HelpIcon = /* @__PURE__ */ icon(() => (
  <>
    <circle cx="8" cy="8" r="6" />
    <path d="M6.3 6.5a1.7 1.7 0 1 1 2.5 1.5c-.5.3-.8.6-.8 1.1M8 11.2h0" />
  </>
));
export const TagIcon = /* @__PURE__ */ icon(() => <path d="M2.5 2.5h5.3l6 6-5.3 5.3-6-6zM5.5 5.5h0" />);
export const EditIcon = /* @__PURE__ */ icon(() => <path d="M2.5 13.5l.7-3.2 7.8-7.8 2.5 2.5-7.8 7.8zM9.3 4.2l2.5 2.5" />);
export const TrayIcon = /* @__PURE__ */ icon(() => <path d="M2 9l2-6h8l2 6v4H2zM2 9h3.5l1 1.7h3l1-1.7H14" />);
export const ExternalIcon = /* @__PURE__ */ icon(() => <path d="M6.5 3H3v10h10V9.5M9.5 2.5h4v4M13.5 2.5 7.5 8.5" />);
export const PersonIcon = /* @__PURE__ */ icon(() => (
  <>
    <circle cx="8" cy="5.5" r="2.5" />
    <path d="M3.5 13.5c0-2.7 2-4 4.5-4s4.5 1.3 4.5 4" />
  </>
));
export const ReplyIcon = /* @__PURE__ */ icon(() => <path d="M6 3.5 2.5 7 6 10.5M2.5 7h7a4 4 0 0 1 4 4v1.5" />);
export const MergeIcon = /* @__PURE__ */ icon(() => <path d="M3.5 2.5v2L8 9v4.5M12.5 2.5v2L8 9M5.5 11 8 13.5l2.5-2.5" />);
export const BlockIcon = /* @__PURE__ */ icon(() => (
  <>
    <circle cx="8" cy="8" r="5.75" />
    <path d="m4 4 8 8" />
  </>
));
