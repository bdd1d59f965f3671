import{En as e,Er as t,Gr as n,li as r}from"./shared.js";import{t as i}from"./figures.js";var a=document.getElementById(`page`)
;await n(navigator.languages,t),a&&r(e(i,{}),a);
