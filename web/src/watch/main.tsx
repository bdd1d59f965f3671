/** The entry point of the monitor. */

import { render } from "preact";
import { setLanguage } from "../i18n/index.ts";
import { STAFF_LANGUAGES } from "../i18n/staff.ts";
import { Watch } from "./Watch.tsx";

import "../ui/index.tsx";

const page = document.getElementById("page");

await setLanguage(navigator.languages, STAFF_LANGUAGES);
if (page) render(<Watch />, page);
