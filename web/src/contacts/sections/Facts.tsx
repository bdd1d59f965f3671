/** Rows of a `<dl class="facts">`: identifiers with their verification mark, and attributes. */

import type { ComponentChildren } from "preact";
import type { ContactIdentifier } from "../../api/index.ts";
import { LinkedText } from "../../conversation/index.ts";
import { languageName } from "../../i18n/index.ts";
import { DEFERRED_KEY } from "../../staff/deferral.ts";
import { UnverifiedIcon, VerifiedIcon } from "../../ui/index.tsx";
import { tContact } from "../i18n.ts";
import { labelOf } from "../labels.ts";

import "../contacts.css";

const SHOWN_ELSEWHERE =
  /^(system\.(knowledge|forwarded_to|asked_by|spam_suspected|continues|returned_wait|was_(spam|answered|late))|staff\.email_cc)$/;

export function Fact({ label, children }: { label: string; children: ComponentChildren }) {
  return (
    <div>
      <dt>{label}</dt>
      <dd>{children}</dd>
    </div>
  );
}

export function Attribute({ name, value }: { name: string; value: string }) {
  // The timeline and the composer show what these stand for.
  if (name === DEFERRED_KEY || SHOWN_ELSEWHERE.test(name)) return null;
  return (
    <div>
      <dt>{labelOf(name)}</dt>
      <dd class={name === "system.summary" ? "" : "cut"} dir="auto" title={value}>
        {/(^|\.)language$/.test(name) ? languageName(value) : <LinkedText text={value} />}
      </dd>
    </div>
  );
}

export function Identifiers({ identifiers }: { identifiers: readonly ContactIdentifier[] }) {
  // An email channel's address is also an email identifier.
  const emails = identifiers.filter(({ kind }) => kind === "email").map(({ value }) => value);
  const shown = identifiers.filter(({ kind, value }) => kind !== "channel" || !emails.includes(value));
  return (
    <>
      {shown.map(({ kind, value, scope, verified }) => (
        <Fact key={`${kind} ${scope} ${value}`} label={labelOf(kind)}>
          <span class="row">
            <span class="cut grow" dir="auto" title={scope ? `${value} (${scope})` : value}>
              {value}
            </span>
            <VerifiedMark verified={verified} />
          </span>
        </Fact>
      ))}
    </>
  );
}

function VerifiedMark({ verified }: { verified: boolean }) {
  const label = tContact(verified ? "verified" : "unverified");
  return (
    <span class="row" role="img" aria-label={label} title={label}>
      {verified ? <VerifiedIcon size="small" class="proved" /> : <UnverifiedIcon size="small" class="soft" />}
    </span>
  );
}
