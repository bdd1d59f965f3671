/**
 * A flow as a diagram with forms, or as text, beside a trial chat. The draft holds the text, and after an edit in
 * a form also the steps. The server writes them into the text, which keeps its comments.
 */

import { useSignal } from "@preact/signals";
import { callStaff } from "../../../staff/index.ts";
import { Menu } from "../../../staff/parts/Menu.tsx";
import { useResource } from "../../../staff/requests.ts";
import { Button, DownIcon, ReplyIcon, WarningIcon } from "../../../ui/index.tsx";
import { Checkbox } from "../../form/Collections.tsx";
import { FormContext, type FormState } from "../../form/context.ts";
import { tAdmin } from "../../i18n.ts";
import { type Catalog, useCatalog } from "../../model/catalog.ts";
import { useDraft } from "../../model/draft.ts";
import type { StoredEntry } from "../../model/edits.ts";
import { deepEqual, type Values, withKey } from "../../model/values.ts";
import { errorText } from "../../model/words.ts";
import { Notice } from "../../parts/Notice.tsx";
import { tFlow as t } from "./i18n.ts";
import { StepEditor } from "./StepEditor.tsx";
import type { Step } from "./steps.ts";
import { TextEditor } from "./TextEditor.tsx";
import { Trial } from "./Trial.tsx";
import { SECTIONS } from "./templates.ts";

import "./flow.css";

const UNDO_MAX = 50;
/** Keystrokes with shorter pauses are undone together. */
const UNDO_GROUP_MS = 1000;

interface FlowEditorProps extends Pick<FormState, "errors" | "warnings"> {
  stored: StoredEntry;
  values: Values;
}

/** The server's conversion of a flow's values, if the view needs one. */
function useConverted(name: string, values: Values | undefined) {
  const read = async () =>
    values && callStaff("POST /v1/admin/flows/{name}/convert", { path: { name }, body: values as { toml: string } });
  return useResource(read, JSON.stringify([name, values]));
}

export default function FlowEditor({ stored, values, errors, warnings }: FlowEditorProps) {
  const draft = useDraft();
  const catalog = useCatalog(...SECTIONS);
  const view = useSignal<"diagram" | "text">("diagram");
  const selected = useSignal(0);
  const reached = useSignal<string | undefined>(undefined);
  const history = useSignal<{ before: Values; after: Values; at: number }[]>([]);
  const [toml, edited, isText] = [String(values["toml"]), values["steps"] as Step[] | undefined, view.value === "text"];
  const { data, problem } = useConverted(stored.name, isText ? edited && values : toml ? { toml } : undefined);
  const [steps, text] = [edited ?? (data.value?.steps as Step[] | undefined), edited ? data.value?.toml : toml];
  // A change from elsewhere, such as discarding the draft, ends the history.
  const past = deepEqual(history.value.at(-1)?.after, values) ? history.value : [];
  const last = past.at(-1);
  const setSteps = (next: Step[], isStructural: boolean) => {
    const after = withKey({ toml }, "steps", deepEqual(next, data.value?.steps as Step[] | undefined) ? undefined : next);
    const at = isStructural ? 0 : Date.now();
    const isTyping = last && !isStructural && at - last.at < UNDO_GROUP_MS;
    history.value = isTyping ? past.with(-1, { ...last, after, at }) : [...past, { before: values, after, at }].slice(-UNDO_MAX);
    draft.put(stored, after);
  };
  const undo = () => {
    history.value = past.slice(0, -1);
    if (last) draft.put(stored, last.before);
  };
  const loading = <p class="soft flow-wide">{tAdmin("loading")}</p>;
  if (!catalog) return loading;
  const editor = () => {
    if (problem.value) {
      return (
        <div class="flow-wide">
          <Notice kind="error">{problem.value.status === 422 ? t("unreadable") : errorText(problem.value.details)}</Notice>
        </div>
      );
    }
    if (!isText)
      return steps ? (
        <StepEditor flow={{ steps, catalog }} selected={selected} reached={reached.value} onChange={setSteps} />
      ) : (
        loading
      );
    return text === undefined ? loading : <TextEditor text={text} onChange={(typed) => draft.put(stored, { toml: typed })} />;
  };
  return (
    <div class="admin-flow">
      <div class="row wrap flow-tools">
        <div class="flow-views" role="group" aria-label={t("view")}>
          {(["diagram", "text"] as const).map((one) => (
            <Button key={one} small bare aria-pressed={view.value === one} onClick={() => (view.value = one)}>
              {t(`view.${one}`)}
            </Button>
          ))}
        </div>
        {!isText && (
          <Button small bare icon={ReplyIcon} aria-disabled={!last} onClick={undo}>
            {t("undo")}
          </Button>
        )}
        <span class="grow" />
        <UsedBy name={stored.name} catalog={catalog} />
      </div>
      <FormContext.Provider value={{ section: "flow", name: stored.name, isNew: true, errors, warnings }}>
        {editor()}
      </FormContext.Provider>
      <Trial name={stored.name} catalog={catalog} reached={reached} />
    </div>
  );
}

function UsedBy({ name, catalog }: { name: string; catalog: Catalog }) {
  const draft = useDraft();
  const services = catalog("service");
  const using = services.filter(({ values }) => values["flow"] === name);
  const label = using.length > 0 ? t("usedBy", { services: using.map(({ title }) => title).join(", ") }) : t("unused");
  return (
    <div class={using.length > 0 ? undefined : "flow-unused"}>
      <Menu label={label} icon={using.length > 0 ? DownIcon : WarningIcon} showsLabel form>
        <div class="admin-rows flow-services">
          <p class="soft">{t("usedBy.help")}</p>
          {services.map((service) => {
            const previous = service.base?.["flow"] === name ? undefined : service.base?.["flow"];
            const toggle = () => draft.put(service, withKey(service.values, "flow", using.includes(service) ? previous : name));
            return (
              <Checkbox key={service.name} checked={using.includes(service)} onToggle={toggle}>
                {service.title}
              </Checkbox>
            );
          })}
        </div>
      </Menu>
    </div>
  );
}
