/** The rules as sentences, in the order in which they run, and examples to start from. */

import { useSignal } from "@preact/signals";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { useAction } from "../../staff/requests.ts";
import { BellIcon, Button, CloseIcon, GlobeIcon, PersonIcon, PlusIcon, TagIcon, TrayIcon, UpIcon } from "../../ui/index.tsx";
import { type CatalogEntry, useCatalog } from "../model/catalog.ts";
import { sectionSchema } from "../model/center.ts";
import { useDraft } from "../model/draft.ts";
import { nameFrom } from "../model/name.ts";
import { asFlag, type Values } from "../model/values.ts";
import { errorText, sectionTitle } from "../model/words.ts";
import { Link, navigate } from "../parts/Link.tsx";
import { Loaded } from "../parts/Loaded.tsx";
import { PagePane } from "../parts/PagePane.tsx";
import { Help } from "../parts/Prose.tsx";
import { Tile } from "../parts/Tile.tsx";
import { NewEntry, unusedEntry } from "../sections/NewEntry.tsx";
import { Backtest } from "./Backtest.tsx";
import { findOrAddTag, splitList } from "./controls.tsx";
import { tRules as t } from "./i18n.ts";
import { REFERENCED_SECTIONS, ruleSentence } from "./sentence.ts";
import { useRules } from "./stored.ts";

import "./rules.css";

const section = "rule";
/** `field` is the part that the manager fills in. */
const EXAMPLES = [
  { id: "language", icon: GlobeIcon, field: "languages", values: { when: "message" } },
  { id: "refunds", icon: TagIcon, field: "assign", values: {} },
  { id: "share", icon: PersonIcon, field: "assign_up_to", values: {} },
  { id: "overdue", icon: BellIcon, field: "mention", values: { when: "overdue" } },
  { id: "notices", icon: TrayIcon, field: "from", values: { when: "entered", dismiss: true } },
] as const;

export default function Rules() {
  const draft = useDraft();
  const { stored, rules, order } = useRules();
  const catalog = useCatalog(...REFERENCED_SECTIONS);
  const isNaming = useSignal(false);
  const { error, run } = useAction(errorText);
  const create = async (title: string, values: Values) => {
    const entry = await unusedEntry(draft, section, nameFrom(section, title));
    draft.put(entry, { title, order, ...values });
    return entry.name;
  };
  // A left message or a bot's conversation enters the inbox after its message, so sharing needs a second rule.
  const createRefunds = async () => {
    const tags = [await findOrAddTag(draft, t("example.refunds.tag"))];
    await create(t("example.refunds.first"), { when: "message", words: splitList(t("example.refunds.words")), add_tags: tags });
    return create(t("example.refunds.second"), { when: "entered", has_tags: tags, order: order + 10 });
  };
  const start = async ({ id, field, values }: (typeof EXAMPLES)[number]) => {
    if (id === "share") return navigate({ section: "queue", field });
    // The title is also the note that the supervisor gets.
    const title = t(id === "overdue" ? "example.overdue.title" : `example.${id}`);
    navigate({ section, name: await (id === "refunds" ? createRefunds() : create(title, values)), field });
  };
  const move = (rule: CatalogEntry, to: number) => {
    const moved = rules.filter((other) => other !== rule).toSpliced(to, 0, rule);
    for (const [index, one] of moved.entries()) draft.put(one, { ...one.values, order: 10 * (index + 1) });
  };
  const row = (rule: CatalogEntry, index: number) => {
    const { name, title, values } = rule;
    const action = { bare: true, small: true };
    return (
      <li key={name}>
        <div class="row">
          <Link to={{ section, name }} class="cut" dir="auto">
            {title}
          </Link>
          <span class="grow soft">{asFlag(values["disabled"]) && t("off")}</span>
          <Button
            {...action}
            icon={UpIcon}
            iconLabel={t("up", { title })}
            disabled={index === 0}
            onClick={() => move(rule, index - 1)}
          />
          <Button
            {...action}
            icon={UpIcon}
            class="down"
            iconLabel={t("down", { title })}
            disabled={index === rules.length - 1}
            onClick={() => move(rule, index + 1)}
          />
          <Button {...action} icon={CloseIcon} iconLabel={t("delete", { title })} onClick={() => draft.put(rule, undefined)} />
        </div>
        <p dir="auto">{catalog && ruleSentence(values, catalog)}</p>
        <Backtest name={name} rule={values} />
      </li>
    );
  };
  const add = (
    <Button small icon={PlusIcon} onClick={() => (isNaming.value = true)}>
      {t("new")}
    </Button>
  );
  return (
    <PagePane title={sectionTitle(section)} actions={add}>
      <Help section={section} path={[]} schema={sectionSchema(section)} />
      <Loaded resource={stored}>
        {() => (
          <>
            {rules.length > 0 && <ol class="rule-list">{rules.map(row)}</ol>}
            <h2>{t("examples")}</h2>
            <div class="admin-choice-tiles">
              {EXAMPLES.map((one) => (
                <Tile
                  key={one.id}
                  icon={one.icon}
                  title={t(`example.${one.id}`)}
                  detail={t(`example.${one.id}.detail`)}
                  onSelect={() => run(() => start(one))}
                />
              ))}
            </div>
          </>
        )}
      </Loaded>
      <ErrorLine text={error.value} />
      {isNaming.value && (
        <NewEntry
          section={section}
          preset={{ title: "", values: async () => ({ when: "message", order }) }}
          onClose={() => (isNaming.value = false)}
        />
      )}
    </PagePane>
  );
}
