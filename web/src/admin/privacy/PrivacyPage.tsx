/** Legal holds, erasure requests, retention and subject access exports. */

import { ask, asked } from "../../staff/address.ts";
import { tAdmin } from "../i18n.ts";
import { Sheet } from "../parts/Sheet.tsx";
import { AccessExport } from "./AccessExport.tsx";
import { Erasure } from "./Erasure.tsx";
import { Holds } from "./Holds.tsx";
import { tPrivacy as t } from "./i18n.ts";
import { Retention } from "./Retention.tsx";

import "./privacy.css";

const TABS = { erasure: Erasure, export: AccessExport, holds: Holds, retention: Retention };
const NAMES = Object.keys(TABS) as (keyof typeof TABS)[];

export default function PrivacyPage() {
  const tab = NAMES.find((name) => name === asked.value["tab"]) ?? "erasure";
  const Tab = TABS[tab];
  return (
    <Sheet title={tAdmin("page.privacy")} class="privacy">
      <fieldset class="switch">
        <legend class="unseen">{t("tab.label")}</legend>
        {NAMES.map((name) => (
          <label key={name}>
            <input type="radio" name="privacy-tab" checked={name === tab} onChange={() => ask({ tab: name }, { step: true })} />
            {t(`tab.${name}`)}
          </label>
        ))}
      </fieldset>
      <Tab />
    </Sheet>
  );
}
