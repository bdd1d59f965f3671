/** One key of a step. The controls are those of all forms; placeholders and conditions are shown by name. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useContext, useId } from "preact/hooks";
import { displayTitle } from "../../../i18n/names.ts";
import { serverLanguage, serverText } from "../../../i18n/server/index.ts";
import { WarningIcon } from "../../../ui/index.tsx";
import { Control, hasOneInput } from "../../form/Control.tsx";
import { type ControlProps, FormContext, findingsAt } from "../../form/context.ts";
import type { Finding } from "../../model/api.ts";
import { entrySchema } from "../../model/center.ts";
import { entryOf, schemaAt } from "../../model/schema.ts";
import { isTable, type Value, withKey } from "../../model/values.ts";
import { Prose } from "../../parts/Prose.tsx";
import { tFlow as t } from "./i18n.ts";
import { actionOf, type Step } from "./steps.ts";
import { conditions, type Flow, firstText, placeholders, replaceInTexts, withPlaceholderNames } from "./words.ts";

export interface StepProps {
  flow: Flow;
  index: number;
  step: Step;
  onChange: (step: Step) => void;
}

export const stepSchema = () => entryOf(entrySchema("flow"));
const labelOf = (name: string): string => firstText(`key.${name}`) ?? displayTitle(name);

/** The server's errors and warnings that `select` picks, with labels in place of keys. */
export function Findings({ select, overrideText }: { select: (all: Finding[]) => Finding[]; overrideText?: string }) {
  const { errors, warnings } = useContext(FormContext);
  const labeled = (message: string) =>
    message.startsWith("has no action")
      ? t("noTarget")
      : serverText(message).replace(/`(\w+)`/g, (_, key) => `“${firstText(`key.${key}`) ?? key}”`);
  return select([...errors, ...warnings]).map((finding) => (
    <p key={finding.message} class={errors.includes(finding) ? "error" : "warning"}>
      <WarningIcon size="small" />
      {overrideText ?? <Prose text={labeled(finding.message)} lang={serverLanguage(finding.message)} />}
    </p>
  ));
}

interface RowProps extends StepProps {
  name: string;
  isGroup?: boolean;
  children: (input: ControlProps["input"]) => ComponentChildren;
}

export function Row({ index, step, name, isGroup, children }: RowProps) {
  const id = useId();
  const own = (all: Finding[]) => findingsAt(all, [String(index + 1), name], true);
  const isInvalid = own(useContext(FormContext).errors).length > 0;
  const [described, help] = [{ "aria-describedby": `${id}-notes` }, firstText(`help.${name}`)];
  return (
    <div class="admin-field wide" {...(isGroup && { role: "group" as const, "aria-labelledby": `${id}-label`, ...described })}>
      {isGroup ? <span id={`${id}-label`}>{labelOf(name)}</span> : <label for={id}>{labelOf(name)}</label>}
      <div>
        {children({ id, ...described, "aria-invalid": isInvalid || undefined })}
        <div id={`${id}-notes`} class="admin-notes">
          <Findings select={own} overrideText={step[name] === "" ? t("required") : undefined} />
          {help && <p>{help}</p>}
        </div>
      </div>
    </div>
  );
}

/** The namespace that a userdata key gets if it is typed without one. Only `customer` is visible to customers. */
const NAMESPACES: Record<string, string> = { save: "customer.", set: "system.", keep: "system." };
const COMPLETE_KEY = /^(customer|staff|system)\.|^(disposition|idle_(alert|close)_after)$/;

/** Converts a userdata key, or those of a table. */
const withKeys = (value: Value, convert: (key: string) => string): Value =>
  isTable(value) ? Object.fromEntries(Object.entries(value).map(([key, item]) => [convert(key), item])) : convert(String(value));

export function StepField(props: StepProps & { name: string }) {
  const { flow, index, step, name, onChange } = props;
  const [schema, path] = [schemaAt(stepSchema(), [name]), [String(index + 1), name]];
  const [namespace = "", stored, names] = [NAMESPACES[name], step[name], placeholders(flow.steps)];
  const short = (key: string) =>
    key.startsWith(namespace) && full(key.slice(namespace.length)) === key ? key.slice(namespace.length) : key;
  const full = (key: string) => (COMPLETE_KEY.test(key) && !(name === "save" && !key.includes(".")) ? key : namespace + key);
  const value = stored === undefined ? undefined : withPlaceholderNames(namespace ? withKeys(stored, short) : stored, flow.steps);
  const set = (next: Value | undefined) => {
    const changed = withKey(
      step,
      name,
      next === undefined ? undefined : replaceInTexts(namespace ? withKeys(next, full) : next, [...names]),
    );
    // An emptied field must not turn the step into another kind.
    const action = actionOf(step);
    onChange(actionOf(changed) === action ? changed : { ...changed, [action]: action === "set" ? {} : "" });
  };
  const append = (placeholder: string) => {
    const add = (text: Value = "") => `${String(text).trimEnd()} ${placeholder}`.trimStart();
    set(isTable(value) ? Object.fromEntries(Object.entries(value).map(([code, text]) => [code, add(text)])) : add(value));
  };
  const label = labelOf(name);
  return (
    <Row {...props} isGroup={!hasOneInput(schema, path)}>
      {(input) => (
        <div class="admin-rows flow-control">
          <Control
            schema={schema}
            path={path}
            value={value}
            base={undefined}
            label={label}
            required={name === actionOf(step)}
            input={input}
            onChange={set}
          />
          {(schema["x-kind"] === "localized" || name === "mail") && (
            <select
              class="field fit quiet"
              aria-label={t("placeholder.label", { label })}
              value=""
              onChange={({ currentTarget }) => append(currentTarget.value)}
            >
              <option value="">{t("placeholder")}</option>
              {[...names.keys()].map((one) => (
                <option key={one}>{one}</option>
              ))}
            </select>
          )}
        </div>
      )}
    </Row>
  );
}

const CUSTOM = "?";

export function Condition(props: StepProps) {
  const { flow, step, onChange } = props;
  const [offered, current] = [conditions(flow), String(step["if"] ?? "")];
  const wantsCustom = useSignal(false);
  const isCustom = wantsCustom.value || (current !== "" && !offered.has(current));
  const set = (condition: string, custom: boolean) => {
    wantsCustom.value = custom;
    onChange(withKey(step, "if", condition || undefined));
  };
  return (
    <Row {...props} name="if">
      {(input) => (
        <div class="admin-rows">
          <select
            {...input}
            class="field"
            value={isCustom ? CUSTOM : current}
            onChange={({ currentTarget: { value } }) => set(value === CUSTOM ? current : value, value === CUSTOM)}
          >
            <option value="">{t("if.always")}</option>
            {[...offered].map(([value, condition]) => (
              <option key={value} value={value}>
                {t("if", { condition })}
              </option>
            ))}
            <option value={CUSTOM}>{t("if.custom")}</option>
          </select>
          {isCustom && (
            <input
              class="field"
              aria-label={t("if.custom")}
              spellcheck={false}
              value={current}
              onInput={({ currentTarget }) => set(currentTarget.value, true)}
            />
          )}
        </div>
      )}
    </Row>
  );
}
