/** The emails that a mailbox could not read or that count as spam, each with its reason. */

import { useSignal } from "@preact/signals";
import { dayAndTime } from "../../i18n/index.ts";
import { createTranslator } from "../../i18n/translate.ts";
import { callStaff } from "../../staff/index.ts";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { useAction, useResource } from "../../staff/requests.ts";
import { Button } from "../../ui/index.tsx";
import en from "./en.ts";

import "./review.css";

const t = createTranslator(en, { de: () => import("./de.ts") });
const TIMEOUT_MS = 30_000;

/** All mailboxes that the user may see, or only the one with this name. */
export default function Review({ name }: { name?: string }) {
  const list = useResource(() => callStaff("GET /v1/channels", {}), "channels");
  const mailboxes = list.data.value?.channels.filter((one) => one.kind === "email" && (!name || one.name === name));
  return (
    <>
      {mailboxes?.map((one) => (
        <Mailbox key={one.name} name={one.name} title={one.title} />
      ))}
    </>
  );
}

/** The list signs in to the mail server, so it loads only on request. */
function Mailbox({ name, title }: { name: string; title: string }) {
  const isOpen = useSignal(false);
  return (
    <details class="email-review" onToggle={({ currentTarget }) => (isOpen.value = currentTarget.open)}>
      <summary>{t("title", { title })}</summary>
      {isOpen.value && <Page name={name} />}
    </details>
  );
}

function Page({ name, cursor }: { name: string; cursor?: string }) {
  const showsMore = useSignal(false);
  // A failure is not retried, because rejected logins can lock the mailbox.
  const read = () =>
    callStaff("GET /v1/channels/{name}/review", { path: { name }, query: { cursor }, timeoutMs: TIMEOUT_MS }).catch(
      () => "failed" as const,
    );
  const page = useResource(read, name).data.value;
  if (!page || page === "failed") return <p role="status">{t(page ?? "loading")}</p>;
  return (
    <>
      {!cursor && <p class="soft">{t(page.emails.length > 0 ? "help" : "none")}</p>}
      <ul>
        {page.emails.map(({ id, reason, folder, received_at, from, subject }, index) => (
          <li key={index}>
            <b>{t(Object.hasOwn(en, reason) ? (reason as "unreadable") : "unreadable")}</b>
            <p dir="auto">{[from, subject].filter(Boolean).join(" · ")}</p>
            <p class="soft">{[received_at && dayAndTime(received_at), t("folder", { folder })].filter(Boolean).join(" · ")}</p>
            {id && <Release name={name} id={id} email={[from, subject].filter(Boolean).join(", ")} />}
          </li>
        ))}
      </ul>
      {page.cursor &&
        (showsMore.value ? (
          <Page name={name} cursor={page.cursor} />
        ) : (
          <Button small onClick={() => (showsMore.value = true)}>
            {t("more")}
          </Button>
        ))}
    </>
  );
}

function Release({ name, id, email }: { name: string; id: string; email: string }) {
  const isDone = useSignal(false);
  const { busy, error, run } = useAction((problem) => t(problem.status === 404 ? "gone" : "failed"));
  const release = async () => {
    await callStaff("POST /v1/channels/{name}/review/{id}/release", { path: { name, id }, timeoutMs: TIMEOUT_MS });
    isDone.value = true;
  };
  return (
    <>
      <Button
        small
        aria-label={t("releaseWhat", { email })}
        aria-disabled={busy.value || isDone.value}
        onClick={() => isDone.value || run(release)}
      >
        {t("release")}
      </Button>
      <p role="status">{isDone.value && t("released")}</p>
      <ErrorLine text={error.value} />
    </>
  );
}
