/** The health of integrations, their tests, and what a channel or webhook could not deliver. */

import { computed, useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { ChannelStatus, IntegrationHealth, IntegrationOnNode, IntegrationTest } from "../../api/index.ts";
import { dayAndTime } from "../../i18n/index.ts";
import { callStaff, inboxAddress } from "../../staff/index.ts";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { Resource, useAction, useResource } from "../../staff/requests.ts";
import { Button } from "../../ui/index.tsx";
import { tAdmin as t } from "../i18n.ts";
import { activeVersion, isSingleTable, TIMEOUT_MS } from "../model/center.ts";
import type { EntryId } from "../model/edits.ts";
import { entryTitle, errorText } from "../model/words.ts";
import { Link } from "../parts/Link.tsx";
import { Loaded } from "../parts/Loaded.tsx";
import { Notice } from "../parts/Notice.tsx";
import { PagePane } from "../parts/PagePane.tsx";
import { poll, usePolled } from "../parts/poll.ts";
import { lazy } from "../shell/Lazy.tsx";
import { Advice } from "./channel/Advice.tsx";

const Review = lazy(() => import("../../channels/review/Review.tsx"));

const POLL_MS = 15_000;
const FAILED_SHOWN_MAX = 20;

const health = new Resource(async () => (await callStaff("GET /v1/admin/integrations", {})).integrations);

export const failingCount = computed(() => health.data.value?.filter(({ status }) => status === "failing").length ?? 0);

/** Keeps the health current while the console is open. */
export function useHealth(): void {
  useEffect(() => void health.load(), [activeVersion.value]);
  useEffect(() => poll(health, POLL_MS), []);
}

export function Integrations() {
  return (
    <PagePane title={t("page.integrations")}>
      <Loaded resource={health}>
        {(all) =>
          all.length === 0 ? (
            <p>{t("health.none")}</p>
          ) : (
            all.map((one) => {
              const { kind: section, name } = one;
              return (
                <div key={`${section} ${name}`} class="admin-status admin-rows">
                  <h2>
                    <Link to={isSingleTable(section) ? { section } : { section, name }}>
                      {entryTitle({ section, name: name === section ? "" : name })}
                    </Link>
                  </h2>
                  <Health integration={one} />
                </div>
              );
            })
          )
        }
      </Loaded>
    </PagePane>
  );
}

/** The status above the form of an entry that is an integration. `push` has one for each service. */
export function IntegrationStatus({ section, name }: EntryId) {
  const own = (health.data.value ?? []).filter((one) => one.kind === section && (!name || one.name === name));
  if (own.length === 0) return null;
  return (
    <section class="admin-status admin-rows" aria-label={t("health.title")}>
      {own.map((one) => (
        <Health key={one.name} integration={one} isNamed={section === "push"} />
      ))}
      {section === "channel" && <Channel name={name} />}
      {section === "channel" && <Review name={name} />}
      {(section === "channel" || section === "webhook") && <FailedDeliveries name={name} />}
    </section>
  );
}

function Health({ integration: { kind, name, status, nodes }, isNamed }: { integration: IntegrationHealth; isNamed?: boolean }) {
  const result = useSignal<IntegrationTest | null>(null);
  const { busy, error, run } = useAction(errorText);
  const test = async () => {
    result.value = null;
    result.value = await callStaff("POST /v1/admin/integrations/{kind}/{name}/test", {
      path: { kind, name },
      timeoutMs: TIMEOUT_MS,
    });
    void health.load();
  };
  return (
    <>
      <div class="row">
        <b class={status === "failing" ? "failing" : ""}>
          {isNamed && `${name}: `}
          {t(`health.${status}`)}
        </b>
        <Button small aria-disabled={busy.value} aria-label={t("health.testLabel", { name })} onClick={() => void run(test)}>
          {t("health.test")}
        </Button>
      </div>
      {nodes.map((node) => (
        <NodeHealth section={kind} key={node.node} {...node} />
      ))}
      <div role="status">
        {busy.value ? t("health.testing") : result.value && <TestResult section={kind} {...result.value} />}
      </div>
      <ErrorLine text={error.value} />
    </>
  );
}

function NodeHealth({ node, last_success_at, last_error, circuit_open, section }: IntegrationOnNode & { section: string }) {
  const facts = [
    node,
    circuit_open && t("health.open"),
    last_success_at && t("health.success", { time: dayAndTime(last_success_at) }),
    last_error && t("health.error", { time: dayAndTime(last_error.at) }),
  ];
  return (
    <p class="soft">
      {facts.filter(Boolean).join(" · ")}{" "}
      {last_error && (
        <>
          (<Advice section={section} text={last_error.detail} />)
        </>
      )}
    </p>
  );
}

function TestResult({ stage, duration_ms, detail, findings, section }: IntegrationTest & { section: string }) {
  return (
    <Notice kind={stage ? "warning" : "info"}>
      {stage ? t(`health.stage.${stage}`) : t("health.passed", { time: duration_ms })} <Advice section={section} text={detail} />
      <ul class="admin-words">
        {findings.map(({ text, fix }) => (
          <li key={text}>
            <Advice text={text} /> {fix && <Advice text={fix} />}
          </li>
        ))}
      </ul>
    </Notice>
  );
}

function Channel({ name }: { name: string }) {
  const list = usePolled(() => callStaff("GET /v1/channels", {}), POLL_MS, activeVersion.value);
  const channel = list.data.value?.channels.find((one) => one.name === name);
  return channel ? <ChannelFacts {...channel} /> : null;
}

function ChannelFacts({ status, last_received_at, last_bad_signature_at, last_error }: ChannelStatus) {
  return (
    <>
      {status !== "ok" && (
        <Notice kind="warning">
          {t(`channel.${status}`)}. {last_error && <Advice text={last_error.detail} />}{" "}
          {last_error?.fix && <Advice text={last_error.fix} />}
        </Notice>
      )}
      {last_received_at && <p class="soft">{t("channel.received", { time: dayAndTime(last_received_at) })}</p>}
      {last_bad_signature_at && <p class="soft">{t("channel.badSignature", { time: dayAndTime(last_bad_signature_at) })}</p>}
    </>
  );
}

function FailedDeliveries({ name }: { name: string }) {
  const isOpen = useSignal(false);
  return (
    <>
      <Button small aria-expanded={isOpen.value} onClick={() => (isOpen.value = !isOpen.value)}>
        {t("failed.title")}
      </Button>
      {isOpen.value && <FailedList name={name} />}
    </>
  );
}

function FailedList({ name }: { name: string }) {
  const list = useResource(() => callStaff("GET /v1/records", { query: { undelivered: name, limit: FAILED_SHOWN_MAX } }), name);
  if (list.problem.value?.status === 403) return <p>{t("failed.forbidden")}</p>;
  return (
    <Loaded resource={list}>
      {({ records, cursor }) => (
        <>
          {records.length === 0 && <p>{t("failed.none")}</p>}
          <ul class="admin-words">
            {records.map(({ session, service, started }) => (
              <li key={session}>
                <a href={inboxAddress({ view: "all", open: session })}>{`${dayAndTime(started)} · ${service}`}</a>
              </li>
            ))}
          </ul>
          {cursor && records.length > 0 && <p class="soft">{t("failed.newest", { count: records.length })}</p>}
        </>
      )}
    </Loaded>
  );
}
