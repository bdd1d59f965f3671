import{En as e,Sr as t,Vr as n,ai as r}from"./shared.js";import{t as i}from"./work.js";var a=document.getElementById(`page`)
;await n(navigator.languages,t),a&&r(e(i,{}),a);
