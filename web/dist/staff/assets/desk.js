import{En as e,Er as a,Gr as i,li as r}from"./shared.js";import{n,t}from"./work.js";var o=document.getElementById(`page`)
;window.parent===window&&t(),await i(navigator.languages,a),o&&r(e(n,{}),o);
