import{Rr as e,ni as i,yn as n,yr as r}from"./shared.js";import{t}from"./figures.js";var a=document.getElementById(`page`)
;await e(navigator.languages,r),a&&i(n(t,{}),a);
