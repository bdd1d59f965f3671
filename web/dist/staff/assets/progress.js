import{$r as e,Qr as t}from"./shared.js";import{R as n}from"./words.js";var r=[`company`,`team`,`widget`,`test`]
,i=e(r.find(e=>e===n.get(`step`))??null)
;t(()=>void n.set(`step`,i.value));
export{i as n,r as t};