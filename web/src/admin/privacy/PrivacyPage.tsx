/** Legal holds, erasure requests, retention and subject access exports. */

import { updateQuery, urlQuery } from "../../staff/address.ts";
import { tAdmin } from "../i18n.ts";
import { PagePane } from "../parts/PagePane.tsx";
import { AccessExport } from "./AccessExport.tsx";
import { Erasure } from "./Erasure.tsx";
import { Holds } from "./Holds.tsx";
import { tPrivacy as t } from "./i18n.ts";
import { Retention } from "./Retention.tsx";

import "./privacy.css";

const TABS = { erasure: Erasure, export: AccessExport, holds: Holds, retention: Retention };
const TAB_NAMES = Object.keys(TABS) as (keyof typeof TABS)[];

export default function PrivacyPage() {
  const tab = TAB_NAMES.find((name) => name === urlQuery.value["tab"]) ?? "erasure";
  const Tab = TABS[tab];
  return (
    <PagePane title={tAdmin("page.privacy")} class="privacy">
      <fieldset class="switch">
        <legend class="unseen">{t("tab.label")}</legend>
        {TAB_NAMES.map((name) => (
          <label key={name}>
            <input
              type="radio"
              name="privacy-tab"
              checked={name === tab}
              onChange={() => updateQuery({ tab: name }, { step: true })}
            />
            {t(`tab.${name}`)}
          </label>
        ))}
      </fieldset>
      <Tab />
    </PagePane>
  );
}
