import{Tn as e,br as t,ri as n,zr as r}from"./shared.js";import{t as i}from"./work.js";var a=document.getElementById(`page`)
;await r(navigator.languages,t),a&&n(e(i,{}),a);
