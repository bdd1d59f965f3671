import{En as e,Er as i,Gr as n,li as r}from"./shared.js";import{t}from"./figures.js";var a=document.getElementById(`page`)
;await n(navigator.languages,i),a&&r(e(t,{}),a);
