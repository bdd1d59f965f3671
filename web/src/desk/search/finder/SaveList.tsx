/** Downloads all results as a file, and shows the progress. */

import { useSignal } from "@preact/signals";
import { asked } from "../../../staff/address.ts";
import { Menu } from "../../../staff/parts/Menu.tsx";
import { Button, DownloadIcon } from "../../../ui/index.tsx";
import { tHistory } from "../i18n.ts";
import { saveList, saving } from "../save.ts";

export function SaveList() {
  const isFailed = useSignal(false);
  const save = (kind: "csv" | "json") => {
    isFailed.value = false;
    saveList(asked.value, kind).catch(() => (isFailed.value = true));
  };
  if (saving.value) {
    return (
      <span class="row" role="status">
        {tHistory("save.goes", { count: saving.value.rows })}
        <Button bare small onClick={() => (saving.value = null)}>
          {tHistory("save.stop")}
        </Button>
      </span>
    );
  }
  return (
    <>
      {isFailed.value && <span role="alert">{tHistory("save.failed")}</span>}
      <Menu label={tHistory("save.title")} icon={DownloadIcon} worded>
        <Button bare onClick={() => save("csv")}>
          {tHistory("save.csv")}
        </Button>
        <Button bare onClick={() => save("json")}>
          {tHistory("save.json")}
        </Button>
      </Menu>
    </>
  );
}
