import{Rr as e,ni as a,yn as i,yr as r}from"./shared.js";import{n,t}from"./work.js";var o=document.getElementById(`page`)
;window.parent===window&&t(),await e(navigator.languages,r),o&&a(i(n,{}),o);
