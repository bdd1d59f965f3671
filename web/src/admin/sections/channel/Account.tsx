/** The form of a channel, below where to find its values. */

import { EntryForm } from "../../form/EntryForm.tsx";
import { entrySchema } from "../../model/center.ts";
import { useDraft } from "../../model/draft.ts";
import type { StoredEntry } from "../../model/edits.ts";
import { keysOf } from "../../model/schema.ts";
import type { Values } from "../../model/values.ts";
import { isTechnical } from "../../model/view.ts";
import { choiceLabel } from "../../model/words.ts";
import { Fold } from "../../parts/Fold.tsx";
import { tChannel as t } from "./i18n.ts";
import { Mailbox } from "./Mailbox.tsx";
import type { Provider } from "./providers.ts";

const NOT_FOR_EMAIL = ["api_url", "media_hosts", "paid", "upstream", "share", "template"];

export function Account({ stored, values, provider }: { stored: StoredEntry; values: Values; provider: Provider | undefined }) {
  const publicUrl = useDraft().find({ section: "messaging", name: "" });
  const isUseful = (key: string) => key !== "kind" && (provider !== "email" || key in values || !NOT_FOR_EMAIL.includes(key));
  const keys = keysOf(entrySchema("channel"), values).map(({ name }) => name);
  return (
    <>
      {provider && (
        <Fold title={`${choiceLabel(provider)}: ${t("guide")}`} reveal={!stored.base}>
          <ol class="channel-guide">
            {t(`${provider}.guide`)
              .split("\n")
              .map((line) => (
                <li key={line}>{line}</li>
              ))}
          </ol>
        </Fold>
      )}
      {publicUrl && !publicUrl.base && <EntryForm stored={publicUrl} only={["public_url"]} />}
      {provider === "email" && !isTechnical.value ? (
        <Mailbox stored={stored} values={values} keys={keys.filter(isUseful)} />
      ) : (
        <EntryForm stored={stored} only={isTechnical.value ? undefined : keys.filter(isUseful)} />
      )}
    </>
  );
}
