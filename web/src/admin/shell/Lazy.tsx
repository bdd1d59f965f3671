import { useSignal } from "@preact/signals";
import type { ComponentType } from "preact";
import { useEffect } from "preact/hooks";
import { setLanguage } from "../../i18n/index.ts";
import { STAFF_LANGUAGES } from "../../i18n/staff.ts";
import { tAdmin as t } from "../i18n.ts";
import type { LazyPage } from "../pages.ts";
import { Notice } from "../parts/Notice.tsx";
import { Sheet } from "../parts/Sheet.tsx";

/** Loads a page and then its translations. */
export function Lazy({ page }: { page: LazyPage }) {
  const loaded = useSignal<{ default: ComponentType } | "failed" | null>(null);
  useEffect(() => {
    const load = async () => {
      const module = await page.load();
      await setLanguage(navigator.languages, STAFF_LANGUAGES);
      loaded.value = module;
    };
    load().catch(() => (loaded.value = "failed"));
  }, [page]);
  const { value } = loaded;
  if (value && value !== "failed") return <value.default />;
  return (
    <Sheet title={t(page.title)}>
      {value ? <Notice kind="error">{t("page.failed")}</Notice> : <p class="soft">{t("loading")}</p>}
    </Sheet>
  );
}
