import { serverLanguage, serverText } from "../../../i18n/server/index.ts";
import { urlQuery } from "../../../staff/address.ts";
import { Prose } from "../../parts/Prose.tsx";

/** A finding of the server. It names the console's button and fields instead of the command and keys. */
export function Advice({ text, section = "channel" }: { text: string; section?: string }) {
  const register = (_: string, run: string) => `${run === "Run" ? "Choose" : "choose"} “Register at the provider” under Connect`;
  return (
    <Prose
      section={section}
      name={urlQuery.value["name"]}
      lang={serverLanguage(text)}
      text={serverText(text).replace(/(run) `holdfast channel try NAME --register`/gi, register)}
    />
  );
}
