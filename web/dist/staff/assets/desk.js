import { Gn as e, Or as t, dr as n, nn as r } from "./shared.js";
import { t as i } from "./work.js";
// src/desk/main.tsx
var a = document.getElementById("page");
await n(navigator.languages, e), a && t(r(i, {}), a);
