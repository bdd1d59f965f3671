/** Conversations that were: found by filters that the address holds, read beside the list, saved as files. */

import { useSignalEffect } from "@preact/signals";
import { useEffect, useMemo } from "preact/hooks";
import { redactionCount } from "../channels/index.ts";
import { language } from "../i18n/index.ts";
import { asked } from "../staff/address.ts";
import { learnChoices } from "../staff/choices.ts";
import { Frame, type Me, me, SignIn, StaffSocket } from "../staff/index.ts";
import { Store } from "../transport/index.ts";
import { Finder } from "./finder/Finder.tsx";
import { Finds } from "./finds.ts";
import { tHistory } from "./i18n.ts";
import { isBackwards, reportZone, viewOf } from "./search.ts";
import { ItemSheet } from "./sheet/ItemSheet.tsx";
import { Sheet } from "./sheet/Sheet.tsx";

import "./history.css";

export function History() {
  const who = me.value;
  return who ? <Page key={who.agent} who={who} /> : <SignIn />;
}

function Page({ who }: { who: Me }) {
  // The socket keeps the reader signed in and says how current the page is.
  const socket = useMemo(
    () =>
      new StaffSocket(who, {
        store: new Store("sessionStorage", "holdfast.history."),
        onFrame: () => {},
        onConnect: () => void learnChoices(),
      }),
    [],
  );
  const finds = useMemo(() => new Finds(), []);
  useEffect(() => {
    socket.start();
    return () => socket.stop();
  }, []);
  useSignalEffect(() => {
    if (!isBackwards(asked.value)) void finds.search(asked.value);
  });
  // Snippets may hold the redacted text.
  useEffect(() => {
    if (redactionCount.peek() && asked.peek()["q"]) void finds.reload();
  }, [redactionCount.value]);
  const isItems = viewOf(asked.value) === "items";
  const session = isItems ? "" : (asked.value["session"] ?? "");
  const selected = finds.results.value.find(({ id }) => id === asked.value["item"]);
  const item = selected && "found" in selected ? selected.found : undefined;
  return (
    <Frame page="history" socket={socket} status={<span>{zones()}</span>}>
      <main class={`past ${session || item ? "reads" : ""}`}>
        <h1 class="unseen">{tHistory("title")}</h1>
        <Finder finds={finds} />
        {isItems ? <ItemSheet found={item} /> : <Sheet session={session} />}
      </main>
    </Frame>
  );
}

/** Names the browser's zone, as in "Europe/Berlin (GMT+1)", and the report's if the list uses another. */
function zones(): string {
  const format = new Intl.DateTimeFormat(language.value, { timeZoneName: "short" });
  const short = format.formatToParts().find(({ type }) => type === "timeZoneName")?.value ?? "";
  const { timeZone } = format.resolvedOptions();
  const zone = timeZone === short ? short : `${timeZone} (${short})`;
  const list = reportZone(asked.value);
  return list && list !== timeZone ? tHistory("status.zones", { list, zone }) : tHistory("status.zone", { zone });
}
