import { signal } from "@preact/signals";
import type { ComponentType, FunctionComponent } from "preact";
import { useEffect } from "preact/hooks";
import { setLanguage } from "../../i18n/index.ts";
import { STAFF_LANGUAGES } from "../../i18n/staff.ts";
import { tAdmin as t } from "../i18n.ts";
import { Notice } from "../parts/Notice.tsx";
import { PagePane } from "../parts/PagePane.tsx";

/** A component that loads, with its translations, when it is first shown. A whole page also names its title. */
export function lazy<Props extends object>(
  load: () => Promise<{ default: ComponentType<Props> }>,
  title?: Parameters<typeof t>[0],
): FunctionComponent<Props> {
  const loaded = signal<{ default: ComponentType<Props> } | "failed" | null>(null);
  const start = async () => {
    const module = await load();
    await setLanguage(navigator.languages, STAFF_LANGUAGES);
    loaded.value = module;
  };
  return function Lazy(props) {
    const { value } = loaded;
    const isLoaded = value !== null && value !== "failed";
    useEffect(() => {
      if (!isLoaded) start().catch(() => (loaded.value = "failed"));
    }, []);
    if (isLoaded) return <value.default {...props} />;
    const status = value ? <Notice kind="error">{t("page.failed")}</Notice> : <p class="soft">{t("loading")}</p>;
    return title ? <PagePane title={t(title)}>{status}</PagePane> : status;
  };
}
