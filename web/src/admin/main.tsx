/** The entry point of the admin console. */

import { render } from "preact";
import { setLanguage } from "../i18n/index.ts";
import { STAFF_LANGUAGES } from "../i18n/staff.ts";
import { Console } from "./shell/Console.tsx";

import "../ui/index.tsx";

const page = document.getElementById("page");

await setLanguage(navigator.languages, STAFF_LANGUAGES);
if (page) render(<Console />, page);
