import{Rr as e,br as t,ln as n,tr as r}from"./shared.js";import{t as i}from"./figures.js";var a=document.getElementById(`page`)
;await t(navigator.languages,r),a&&e(n(i,{}),a);
