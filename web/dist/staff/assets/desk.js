import{En as e,Jr as t,fi as n,kr as r}from"./shared.js";import{n as i,t as a}from"./work.js";var o=document.getElementById(`page`)
;window.parent===window&&a(),await t(navigator.languages,r),o&&n(e(i,{}),o);
