import{En as e,Or as t,di as n,qr as r}from"./shared.js";import{t as i}from"./figures.js";var a=document.getElementById(`page`)
;await r(navigator.languages,t),a&&n(e(i,{}),a);
