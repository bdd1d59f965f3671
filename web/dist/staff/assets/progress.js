import{Gr as e,Kr as t}from"./shared.js";import{R as n}from"./words.js";var r=[`company`,`team`,`widget`,`test`]
,i=t(r.find(e=>e===n.get(`step`))??null)
;e(()=>void n.set(`step`,i.value));
export{i as n,r as t};