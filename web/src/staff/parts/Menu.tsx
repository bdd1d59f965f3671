/**
 * A button that opens a menu or a small form in a native popover. Escape or a click elsewhere closes the
 * popover.
 */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useId } from "preact/hooks";
import { Button, type Icon } from "../../ui/index.tsx";
import { usePopover } from "./popover.ts";

import "./parts.css";

interface MenuProps {
  label: string;
  icon: Icon;
  showsLabel?: boolean;
  /** Whether the content is a form. A click inside a form does not close the popover. */
  form?: boolean;
  /** The popover's id, for `toggleMenu`. */
  id?: string;
  class?: string;
  /** Renders the content only while the popover is open. */
  lazy?: boolean;
  /** The button's text. Defaults to the label. */
  text?: string;
  onToggle?: (isOpen: boolean) => void;
  children: ComponentChildren;
}

export function Menu({
  label,
  icon: IconComponent,
  showsLabel,
  form,
  id,
  class: more,
  lazy,
  text,
  onToggle,
  children,
}: MenuProps) {
  const isOpen = useSignal(false);
  const made = useId();
  const own = id ?? `menu-${made}`;
  const popover = usePopover<HTMLSpanElement, HTMLDivElement>();
  return (
    <>
      <span ref={popover.anchor} class="opener">
        <Button
          small
          bare={!!showsLabel}
          popovertarget={own}
          {...(showsLabel ? {} : { iconLabel: label })}
          title={label}
          class={more}
        >
          <IconComponent {...(showsLabel ? {} : { size: "small" })} />
          {showsLabel && <span class="word">{text ?? label}</span>}
        </Button>
      </span>
      <div
        ref={popover.box}
        id={own}
        popover="auto"
        role="group"
        aria-label={label}
        class="menu"
        onBeforeToggle={({ newState }) => (isOpen.value = newState === "open")}
        onToggle={(toggled) => {
          const box = toggled.currentTarget;
          onToggle?.(box.matches(":popover-open"));
          if (!box.matches(":popover-open")) return;
          popover.place();
          focusFirstControl(box);
        }}
        onClick={(click) => {
          if (!form && (click.target as Element).closest("button")) click.currentTarget.hidePopover();
        }}
        onKeyDown={(key) => {
          if (form || !["ArrowDown", "ArrowUp"].includes(key.key)) return;
          const all = [...key.currentTarget.querySelectorAll("button")];
          const here = all.indexOf(document.activeElement as HTMLButtonElement);
          all[(here + (key.key === "ArrowDown" ? 1 : -1) + all.length) % all.length]?.focus();
          key.preventDefault();
        }}
      >
        {(!lazy || isOpen.value) && children}
      </div>
    </>
  );
}

function focusFirstControl(box: HTMLElement): void {
  if (!box.contains(document.activeElement)) box.querySelector<HTMLElement>("[autofocus], input, select, button")?.focus();
}

/** Opens or closes the `Menu` with this id. */
export const toggleMenu = (id: string): void => {
  const box = document.getElementById(id);
  // Move the focus immediately. A fast typist's next keystrokes arrive before the `toggle` event, and would
  // otherwise go into the reply composer.
  if (box?.togglePopover()) focusFirstControl(box);
};
