/** Chooses the control for a value by the kind that its schema states. */

import { useContext } from "preact/hooks";
import { entryOf, isSecret, type Schema } from "../model/schema.ts";
import type { Path } from "../model/values.ts";
import { ChoiceList, KeyedList, Localized, TableList, TextList } from "./Collections.tsx";
import { type ControlProps, FormContext } from "./context.ts";
import { Holidays, WeekHours } from "./Hours.tsx";
import { DateTimeInput, ServerInput, SignatureInput } from "./Mail.tsx";
import { Reference, ReferenceList, SkillLevels } from "./References.tsx";
import { AmountInput, ChoiceInput, DurationOrWordInput, FlagInput, TextInput } from "./Scalars.tsx";
import { ApiKey, SecretInput, SecretList } from "./Secrets.tsx";

/** Whether one input takes the field's label. Other controls are labeled as a group. */
export function hasOneInput(schema: Schema, path: Path): boolean {
  if (path.at(-1) === "key_sha256") return false;
  return isSecret(schema) || !["list", "map", "named", "tables"].includes(schema["x-kind"] ?? "");
}

export function Control(props: ControlProps) {
  const { section, controls } = useContext(FormContext);
  const { schema, path } = props;
  const Custom = controls?.[path.join(".")];
  if (Custom) return <Custom {...props} />;
  const key = `${section}.${path.join(".")}`;
  if (key === "hours.open") return <WeekHours {...props} />;
  if (key === "hours.closed") return <Holidays {...props} />;
  if (key === "key.key_sha256") return <ApiKey {...props} />;
  if (["mail.smtp", "channel.smtp", "channel.imap"].includes(key)) return <ServerInput {...props} />;
  if (key === "channel.since") return <DateTimeInput {...props} />;
  if (key === "channel.signature") return <SignatureInput {...props} />;
  if (isSecret(schema)) return schema["x-kind"] === "list" ? <SecretList {...props} /> : <SecretInput {...props} />;
  switch (schema["x-kind"]) {
    case "boolean":
      return <FlagInput {...props} />;
    case "choice":
      return <ChoiceInput {...props} />;
    case "duration":
    case "size":
      return <AmountInput {...props} />;
    case "either":
      return <DurationOrWordInput {...props} />;
    case "localized":
      return <Localized {...props} />;
    case "reference":
      return <Reference {...props} />;
    case "list":
      return <List {...props} />;
    case "map":
      return path.at(-1) === "skills" ? <SkillLevels {...props} /> : <KeyedList {...props} />;
    case "named":
      return <KeyedList {...props} />;
    case "tables":
      return <TableList {...props} />;
    default:
      return <TextInput {...props} />;
  }
}

function List(props: ControlProps) {
  const kind = entryOf(props.schema)["x-kind"];
  if (kind === "reference") return <ReferenceList {...props} />;
  return kind === "choice" ? <ChoiceList {...props} /> : <TextList {...props} />;
}
