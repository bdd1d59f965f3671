/** The entry point of the wallboard. */

import { render } from "preact";
import { setLanguage } from "../../i18n/index.ts";
import { STAFF_LANGUAGES } from "../../i18n/staff.ts";
import { Wall } from "./Wall.tsx";

import "../../ui/index.tsx";

const page = document.getElementById("page");

await setLanguage(navigator.languages, STAFF_LANGUAGES);
if (page) render(<Wall />, page);
