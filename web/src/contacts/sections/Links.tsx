/** A conversation's links to other systems. They open in a new tab, without a referrer. */

import { callStaff } from "../../staff/me.ts";
import { useResource } from "../../staff/requests.ts";
import { ExternalIcon, WarningIcon } from "../../ui/index.tsx";
import { tContact } from "../i18n.ts";

export function Links({ session, revision }: { session: string; revision: unknown }) {
  const { data } = useResource(() => callStaff("GET /v1/sessions/{session}/links", { path: { session } }), session, revision);
  if (!data.value?.links.length) return null;
  return (
    <div class="contact-links">
      {data.value.links.map(({ name, title, url }) => (
        <a key={name} class="button low" href={url} target="_blank" rel="noopener noreferrer">
          <ExternalIcon size="small" />
          <span class="cut">{title}</span>
        </a>
      ))}
      {!data.value.verified && (
        <p class="row small-text">
          <WarningIcon size="small" />
          {tContact("links.unverified")}
        </p>
      )}
    </div>
  );
}
