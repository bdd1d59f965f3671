/** The pre-chat form. A new question's name follows its label, and is fixed once it is applied. */

import { useRef } from "preact/hooks";
import { Button, PlusIcon } from "../../ui/index.tsx";
import { emitListChange, Item } from "../form/Collections.tsx";
import type { ControlProps } from "../form/context.ts";
import { Fields } from "../form/Fields.tsx";
import { nameFrom } from "../model/name.ts";
import { entryOf } from "../model/schema.ts";
import { asList, asTable, child, type Value, type Values, withKey } from "../model/values.ts";
import { isTechnical } from "../model/view.ts";
import { tService as t } from "./i18n.ts";
import { textOf } from "./shown.ts";

/** Leaves room for a number. */
const STEM_MAX = 60;

function nameFor(label: Value | undefined, others: Values[]): string {
  const stem = nameFrom("service", textOf(label, "")).slice(0, STEM_MAX) || "question";
  for (let number = 1; ; number += 1) {
    const name = number === 1 ? stem : `${stem}-${number}`;
    if (!others.some((other) => other["name"] === name)) return name;
  }
}

export function Questions(props: ControlProps) {
  const { schema, path, value, base } = props;
  const box = useRef<HTMLDivElement>(null);
  const items = asList(value).map(asTable);
  const storedAs = (item: Values) => asList(base).find((one) => child(one, "name") === item["name"]);
  const isChoice = (item: Values) => String(item["kind"]).toLowerCase() === "choice";
  const change = (old: Values, edited: Values) => {
    const others = [...items.filter((item) => item !== old), ...asList(base).map(asTable)];
    const follows = !storedAs(old) && edited["name"] === nameFor(old["label"], others);
    const next = follows ? { ...edited, name: nameFor(edited["label"], others) } : edited;
    emitListChange(props, items.with(items.indexOf(old), isChoice(next) ? next : withKey(next, "choices", undefined)));
  };
  const add = (label: string, name = nameFor(label, [...items, ...asList(base).map(asTable)]), kind = "text") => {
    emitListChange(props, [...items, { name, label, kind }]);
    requestAnimationFrame(() => box.current?.children[items.length]?.querySelector("textarea")?.select());
  };
  const presets = (["email", "phone"] as const).filter((name) => !items.some((item) => item["name"] === name));
  return (
    <div class="admin-rows service-questions" ref={box}>
      {items.map((item, index) => (
        <Item
          key={index}
          title={t("question.number", { number: index + 1 })}
          onRemove={() => emitListChange(props, items.toSpliced(index, 1))}
          onMoveUp={index > 0 ? () => emitListChange(props, items.toSpliced(index, 1).toSpliced(index - 1, 0, item)) : undefined}
        >
          <Fields
            schema={entryOf(schema)}
            path={[...path, String(index + 1)]}
            only={isTechnical.value ? undefined : ["label", "kind", "required", ...(isChoice(item) ? ["choices"] : [])]}
            value={item}
            base={storedAs(item) ?? item}
            onChange={(edited) => change(item, edited)}
          />
        </Item>
      ))}
      {items.length < (schema.maxItems ?? 0) && (
        <div class="row wrap">
          <Button icon={PlusIcon} onClick={() => add(t("question.new"))}>
            {t("question.add")}
          </Button>
          {presets.map((name) => (
            <Button key={name} icon={PlusIcon} onClick={() => add(t(`question.${name}`), name, name)}>
              {t(`question.${name}`)}
            </Button>
          ))}
        </div>
      )}
    </div>
  );
}
