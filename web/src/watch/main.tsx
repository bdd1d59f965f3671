/** The entry point of the monitor. */

import { render } from "preact";
import { setLanguage } from "../i18n/index.ts";
import { STAFF_LANGUAGES } from "../i18n/staff.ts";
import { asked } from "../staff/address.ts";
import { inboxAddress } from "../staff/index.ts";
import { inboxQuery } from "./bookmarks.ts";
import { Watch } from "./Watch.tsx";

import "../ui/index.tsx";

const page = document.getElementById("page");
const bookmark = inboxQuery(asked.peek());

await setLanguage(navigator.languages, STAFF_LANGUAGES);
if (bookmark) location.replace(inboxAddress(bookmark));
else if (page) render(<Watch />, page);
