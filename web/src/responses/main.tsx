/** The page begins here. */

import { render } from "preact";
import { speak } from "../words/index.ts";
import { STAFF_LANGUAGES } from "../words/staff.ts";
import { Responses } from "./Responses.tsx";

import "../look/index.tsx";

const page = document.getElementById("page");

await speak(navigator.languages, STAFF_LANGUAGES);
if (page) render(<Responses />, page);
