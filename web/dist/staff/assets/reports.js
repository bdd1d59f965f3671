import{En as e,Jr as t,fi as n,kr as r}from"./shared.js";import{t as i}from"./figures.js";var a=document.getElementById(`page`)
;await t(navigator.languages,r),a&&n(e(i,{}),a);
