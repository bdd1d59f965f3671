/** The controls for the widget's logo and color. */

import { useSignal } from "@preact/signals";
import { useRef } from "preact/hooks";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { parseColor, toHex } from "../../ui/color.ts";
import { RemoveButton } from "../form/Collections.tsx";
import type { ControlProps } from "../form/context.ts";
import { tService as t } from "./i18n.ts";
import { FILE_BYTES_MAX, shrinkToDataUrl } from "./logo.ts";

const DEFAULT_COLOR = "#0b5f74";

function Logo({ value, label, input, onChange }: ControlProps) {
  const error = useSignal("");
  // Other fields may change while the image is decoded.
  const change = useRef(onChange);
  change.current = onChange;
  const choose = ({ currentTarget }: { currentTarget: HTMLInputElement }) => {
    const file = currentTarget.files?.[0];
    currentTarget.value = "";
    error.value = file && file.size > FILE_BYTES_MAX ? t("logo.tooLarge") : "";
    if (!file || error.value) return;
    shrinkToDataUrl(file).then(
      (url) => change.current(url),
      () => (error.value = t("logo.invalid")),
    );
  };
  const url = String(value ?? "");
  return (
    <>
      <div class="row wrap service-logo">
        {url.startsWith("data:") ? <img src={url} alt={t("logo.current")} /> : url && <span class="cut">{url}</span>}
        <span class="button">
          {t(url ? "logo.replace" : "logo.choose")}
          <input {...input} type="file" accept="image/*" onChange={choose} />
        </span>
        {url && <RemoveButton label={label} onRemove={() => onChange(undefined)} />}
      </div>
      <ErrorLine text={error.value} />
    </>
  );
}

function Color({ value, input, onChange }: ControlProps) {
  const color = parseColor(String(value));
  // Design tools copy a color without its `#`.
  const set = ({ currentTarget }: { currentTarget: HTMLInputElement }) =>
    onChange(currentTarget.value.trim().replace(/^[\da-f]{6}$/i, "#$&") || undefined);
  return (
    <div class="row">
      <input
        type="color"
        class="field service-color"
        aria-label={t("color.pick")}
        value={color ? toHex(color) : DEFAULT_COLOR}
        onInput={set}
      />
      <input
        {...input}
        class="field short"
        autocomplete="off"
        placeholder={DEFAULT_COLOR}
        value={String(value ?? "")}
        onInput={set}
      />
    </div>
  );
}

export const APPEARANCE_CONTROLS = { "appearance.logo": Logo, "appearance.accent": Color };
