/** From an empty configuration to a first answered chat. */

import { useEffect, useRef } from "preact/hooks";
import { callStaff, pageAddress } from "../../staff/index.ts";
import { isSupervisor } from "../../staff/me.ts";
import { useResource } from "../../staff/requests.ts";
import { CheckIcon } from "../../ui/index.tsx";
import { tAdmin } from "../i18n.ts";
import { activeVersion, entryCount, listEntries } from "../model/center.ts";
import type { StoredEntry } from "../model/edits.ts";
import type { Values } from "../model/values.ts";
import { entryName, sectionTitle } from "../model/words.ts";
import { Link } from "../parts/Link.tsx";
import { Loaded } from "../parts/Loaded.tsx";
import { Company } from "./Company.tsx";
import { tSetup as t } from "./i18n.ts";
import { STEPS, setupStep } from "./progress.ts";
import { Team, TestChat, Widget } from "./Steps.tsx";

import "./setup.css";

async function firstService(): Promise<{ service?: StoredEntry }> {
  const { version, entries } = await listEntries("service");
  const first = entries.find(({ name }) => name === "support") ?? entries[0];
  return { service: first && { section: "service", name: first.name, version, base: first.values as Values } };
}

/** Whether an agent has taken a chat of the service. Each read is audited, so it follows events instead of polling. */
function useAnswered(service: string): boolean {
  const read = async () => {
    if (!service || !isSupervisor.peek()) return false;
    const { records } = await callStaff("GET /v1/records", { query: { service, limit: 20 } });
    return records.some(({ agents }) => agents.length > 0);
  };
  const answered = useResource(read, service);
  useEffect(() => {
    const reload = () => void (answered.data.peek() || answered.load());
    // The test chat reports unread messages and its end.
    const onMessage = ({ data }: MessageEvent) => ["unread", "talking"].includes(data?.holdfast) && reload();
    const listening = new AbortController();
    document.addEventListener("visibilitychange", reload, listening);
    addEventListener("message", onMessage, listening);
    return () => listening.abort();
  }, [answered]);
  return answered.data.value ?? false;
}

export default function Checklist() {
  return (
    <Loaded resource={useResource(firstService, "", activeVersion.value)}>
      {({ service }) => <Progress service={service} />}
    </Loaded>
  );
}

function Progress({ service }: { service: StoredEntry | undefined }) {
  const open = (service && setupStep.value) || "company";
  const test = useAnswered(service?.name ?? "");
  const isPast = (index: number) => STEPS.indexOf(open) > index;
  // Working alone and keeping the default look are valid answers.
  const done = {
    company: !!service,
    team: entryCount("agent") > 1 || isPast(1),
    widget: !!service?.base?.["appearance"] || isPast(2),
    test,
  };
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    if (document.activeElement === document.body) heading.current?.focus();
  }, [open]);
  return (
    <>
      <ol class="setup-steps">
        {STEPS.map((step, index) => (
          <li key={step}>
            <button
              type="button"
              aria-current={step === open ? "step" : undefined}
              disabled={!service}
              onClick={() => (setupStep.value = step)}
            >
              <span class={`face ${done[step] ? "ours" : ""}`} aria-hidden="true">
                {done[step] ? <CheckIcon /> : index + 1}
              </span>
              {t(step)} {done[step] && <span class="unseen">{t("done")}</span>}
            </button>
          </li>
        ))}
      </ol>
      <div class="setup-heading">
        <h2 ref={heading} tabIndex={-1}>
          {t(`${open}.title`)}
        </h2>
        <p class="soft">{t(`${open}.about`)}</p>
      </div>
      {!service && <Company />}
      {service && open === "company" && (
        <Link to={{ section: "service", name: service.name }}>{t("company.change", { name: entryName(service) })}</Link>
      )}
      {service && open === "team" && <Team service={service} />}
      {service && open === "widget" && <Widget service={service} />}
      {service && open === "test" && <TestChat service={service} isDone={test} />}
      {open === "test" && <NextSteps />}
    </>
  );
}

function NextSteps() {
  return (
    <p class="row wrap">
      <b>{t("next")}</b>
      {["channel", "mail", "tag"].map((section) => (
        <Link key={section} to={{ section }}>
          {sectionTitle(section)}
        </Link>
      ))}
      <a href={`${pageAddress("responses")}?tab=articles`}>{tAdmin("nav.articles")}</a>
    </p>
  );
}
