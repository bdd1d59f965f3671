import{at as e}from"./shared.js";import{t}from"./catalog.js";import{D as n,_ as r}from"./words.js";import{a}from"./Link.js";var i=`rule`
,o=({values:e})=>Number(e.order??100)
;async function s(e){let t=await n(i,{cursor:e})
,r=t.entries.map(({name:e,values:n})=>({section:i,name:e,version:t.version,base:n}))
;return t.cursor?[...r,...await s(t.cursor)]:r}
function c(){let n=e(s,``,r.value)
,c=t(n.data.value??[],a().entries.value)(i).toSorted((e,t)=>o(e)-o(t)||(e.name<t.name?-1:1))
;return{stored:n,rules:c,order:Math.max(0,...c.map(o))+10}}
export{c as t};