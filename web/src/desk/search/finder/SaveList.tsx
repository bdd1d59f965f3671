/** Downloads all results as a file, and shows the progress. */

import { useSignal } from "@preact/signals";
import { urlQuery } from "../../../staff/address.ts";
import { Menu } from "../../../staff/parts/Menu.tsx";
import { Button, DownloadIcon } from "../../../ui/index.tsx";
import { tHistory } from "../i18n.ts";
import { saveList, saving } from "../save.ts";

export function SaveList() {
  const failure = useSignal<"save.failed" | "save.tooMany" | null>(null);
  const save = (kind: "csv" | "json") => {
    failure.value = null;
    saveList(urlQuery.value, kind).catch(
      (error) => (failure.value = error instanceof RangeError ? "save.tooMany" : "save.failed"),
    );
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
      {failure.value && <span role="alert">{tHistory(failure.value)}</span>}
      <Menu label={tHistory("save.title")} icon={DownloadIcon} showsLabel>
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
