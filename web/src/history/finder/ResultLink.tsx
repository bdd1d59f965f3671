/** A row of the result list. It is a link, so that it can be opened in a new tab or shared. */

import type { ComponentChildren } from "preact";
import { day, daysBetween, fullTime, time } from "../../i18n/index.ts";
import { ask, asked } from "../../staff/address.ts";
import { timeInZone } from "../contribution.ts";
import { reportZone } from "../search.ts";

interface ResultLinkProps {
  /** The parameter of the page's address that selects it, and its value. */
  parameter: "session" | "item";
  id: string;
  title: string;
  at: string;
  children: ComponentChildren;
}

export function ResultLink({ parameter, id, title, at, children }: ResultLinkProps) {
  const selected = asked.value[parameter];
  const isRecent = daysBetween(at, Date.now()) < 2;
  const zone = reportZone(asked.value);
  return (
    <li>
      <a
        class="hit"
        href={`?${new URLSearchParams({ ...asked.value, [parameter]: id })}`}
        aria-current={selected === id ? "true" : undefined}
        onClick={(press) => {
          if (press.ctrlKey || press.metaKey || press.shiftKey) return;
          press.preventDefault();
          ask({ [parameter]: id }, { step: !selected });
        }}
      >
        <b class="cut" dir="auto">
          {title}
        </b>
        <time dateTime={at} title={zone || fullTime(at)}>
          {zone ? timeInZone(at, zone) : isRecent ? `${day(at)}, ${time(at)}` : day(at)}
        </time>
        {children}
      </a>
    </li>
  );
}
