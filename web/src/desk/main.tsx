/** The entry point of the desk. */

import { render } from "preact";
import { setLanguage } from "../i18n/index.ts";
import { STAFF_LANGUAGES } from "../i18n/staff.ts";
import { Page } from "./Page.tsx";
import { adaptToPhone } from "./phone.ts";

import "../ui/index.tsx";

const page = document.getElementById("page");

if (window.parent === window) adaptToPhone();
await setLanguage(navigator.languages, STAFF_LANGUAGES);
if (page) render(<Page />, page);
