import{En as e,Or as t,di as n,qr as r}from"./shared.js";import{n as i,t as a}from"./work.js";var o=document.getElementById(`page`)
;window.parent===window&&a(),await r(navigator.languages,t),o&&n(e(i,{}),o);
