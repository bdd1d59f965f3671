import{br as e,ri as t,wn as n,zr as r}from"./shared.js";import{t as i}from"./work.js";var a=document.getElementById(`page`)
;await r(navigator.languages,e),a&&t(n(i,{}),a);
