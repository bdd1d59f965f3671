import{Ar as e,Jr as t,dr as n,gn as r}from"./shared.js";import{t as i}from"./figures.js";var a=document.getElementById(`page`)
;await e(navigator.languages,n),a&&t(r(i,{}),a);
