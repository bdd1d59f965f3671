import type { ComponentChildren } from "preact";
import type { Resource } from "../../staff/requests.ts";
import { tAdmin as t } from "../i18n.ts";
import { errorText } from "../model/words.ts";
import { Notice } from "./Notice.tsx";

/** Renders a resource's data, its error, or that it is loading. */
export function Loaded<T>({ resource, children }: { resource: Resource<T>; children: (data: T) => ComponentChildren }) {
  const [data, problem] = [resource.data.value, resource.problem.value];
  if (problem) return <Notice kind="error">{errorText(problem.details)}</Notice>;
  return data === null ? <p class="soft">{t("loading")}</p> : children(data);
}
