/** The switch of the answer bot. A flow ignores `answer_bot`, so there the switch adds or removes the bot's step. */

import { useContext } from "preact/hooks";
import { callStaff } from "../../staff/index.ts";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { useResource } from "../../staff/requests.ts";
import { type ControlProps, FormContext } from "../form/context.ts";
import { FlagInput } from "../form/Scalars.tsx";
import { useCatalog } from "../model/catalog.ts";
import { activeVersion, findEntry } from "../model/center.ts";
import { useDraft } from "../model/draft.ts";
import { asFlag, deepEqual, withKey } from "../model/values.ts";
import { errorText } from "../model/words.ts";
import { Link } from "../parts/Link.tsx";
import { botStepIndex, withBot, withoutBots } from "../sections/flow/answers.ts";
import { isAfterChat, type Step } from "../sections/flow/steps.ts";
import { endingStep } from "../sections/flow/templates.ts";
import { unusedEntry } from "../sections/NewEntry.tsx";
import { tService as t } from "./i18n.ts";

/** Like the default bot of `answer_bot`. */
const NEW_BOT = { kind: "knowledge", nick: "Assistant", answer_within: "20s" };

export function AnswerBot(props: ControlProps) {
  const flow = useContext(FormContext).values?.["flow"];
  return flow === undefined ? <FlagInput {...props} /> : <FlowBotToggle {...props} name={String(flow)} />;
}

function FlowBotToggle({ name, ...props }: ControlProps & { name: string }) {
  const [draft, form, catalog] = [useDraft(), useContext(FormContext), useCatalog("bot", "service")];
  const id = { section: "flow", name };
  const pending = draft.find(id);
  const typed = pending?.values?.["toml"] === pending?.base?.["toml"] ? undefined : pending?.values?.["toml"];
  const read = async () => {
    const [stored, newBot] = await Promise.all([findEntry(id), unusedEntry(draft, "bot", "answers")]);
    const toml = String(typed ?? stored.base?.["toml"] ?? "");
    const converted = toml ? await callStaff("POST /v1/admin/flows/{name}/convert", { path: { name }, body: { toml } }) : null;
    return { stored, newBot, toml, written: (converted?.steps ?? []) as Step[] };
  };
  const { data, problem } = useResource(read, JSON.stringify([name, typed, activeVersion.value]));
  if (problem.value) return <ErrorLine text={errorText(problem.value.details)} />;
  if (!data.value || !catalog) return <input {...props.input} type="checkbox" class="toggle" disabled />;

  const { stored, newBot, toml, written } = data.value;
  const service = { ...form.inherited, ...form.values };
  const steps = (pending?.values?.["steps"] as Step[] | undefined) ?? written;
  if (isAfterChat(steps, 0)) return <FlagInput {...props} />;
  const bots = catalog("bot").flatMap((bot) => (bot.values["kind"] === NEW_BOT.kind ? [bot.name] : []));
  const isOn = botStepIndex(steps, bots) >= 0;
  const toggle = () => {
    const isUndo = botStepIndex(written, bots) >= 0 && deepEqual(steps, withoutBots(written, bots));
    const added = isUndo ? written : withBot(steps, bots[0] ?? newBot.name, String(service["queue"]), endingStep(false));
    const next = isOn ? withoutBots(steps, bots) : added;
    props.onChange(asFlag(props.value) ? undefined : props.value);
    if (bots.length === 0) draft.put(newBot, NEW_BOT);
    else if (isOn) draft.revert(newBot, []);
    draft.put(stored, withKey({ toml }, "steps", deepEqual(next, written) ? undefined : next));
  };
  const others = catalog("service").filter((other) => other.name !== form.name && other.values["flow"] === name);
  return (
    <div class="admin-rows">
      <input {...props.input} type="checkbox" class="toggle" checked={isOn} onChange={toggle} />
      <p class="soft small-text">
        {t("answers.inFlow")}{" "}
        {others.length > 0 && t("answers.shared", { services: others.map(({ title }) => title).join(", ") })}{" "}
        <Link to={id}>{t("answers.open")}</Link>
      </p>
    </div>
  );
}
