import { Bn as e, Cr as t, Zt as n, or as r } from "./shared.js";
import { t as i } from "./work.js";
// src/desk/main.tsx
var a = document.getElementById("page");
await r(navigator.languages, e), a && t(n(i, {}), a);
