import{En as e,Er as t,Gr as n,li as r}from"./shared.js";import{n as i,t as a}from"./work.js";var o=document.getElementById(`page`)
;window.parent===window&&a(),await n(navigator.languages,t),o&&r(e(i,{}),o);
