/** The templates from which a new flow starts. */

import { useSignal } from "@preact/signals";
import { BotIcon, BubbleIcon, ClockIcon, HelpIcon, MailIcon, StarIcon } from "../../../ui/index.tsx";
import { useCatalog } from "../../model/catalog.ts";
import { Tile } from "../../parts/Tile.tsx";
import { NewEntry } from "../NewEntry.tsx";
import { tFlow as t } from "./i18n.ts";
import type { Step } from "./steps.ts";
import { newFlow, SECTIONS, TEMPLATES } from "./templates.ts";

const ICONS = { simple: BubbleIcon, topics: HelpIcon, hours: ClockIcon, email: MailIcon, bot: BotIcon, survey: StarIcon };

export default function FlowTemplates() {
  const catalog = useCatalog(...SECTIONS);
  const chosen = useSignal<{ title: string; steps: Step[] } | null>(null);
  if (!catalog) return null;
  const start = chosen.value;
  return (
    <>
      <h2>{t("templates")}</h2>
      <div class="admin-choice-tiles">
        {TEMPLATES.map((template) => {
          const [title, steps] = [t(`template.${template}`), newFlow(template, catalog)];
          const missing = catalog("queue").length > 0 && (template === "hours" || template === "bot") ? template : "queue";
          const detail = t(steps ? `template.${template}.detail` : `needs.${missing}`);
          return (
            <Tile
              key={template}
              icon={ICONS[template]}
              title={title}
              detail={detail}
              onSelect={steps && (() => (chosen.value = { title, steps }))}
            />
          );
        })}
      </div>
      {start && (
        <NewEntry
          section="flow"
          preset={{ title: start.title, values: async () => ({ toml: "", steps: start.steps }) }}
          onClose={() => (chosen.value = null)}
        />
      )}
    </>
  );
}
