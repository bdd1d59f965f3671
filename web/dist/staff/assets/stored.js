import{at as e}from"./shared.js";import{t}from"./catalog.js";import{_ as n,k as r}from"./words.js";import{a}from"./Link.js";var i=`rule`
,o=({values:e})=>Number(e.order??100)
;async function s(e){let t=await r(i,{cursor:e})
,n=t.entries.map(({name:e,values:n})=>({section:i,name:e,version:t.version,base:n}))
;return t.cursor?[...n,...await s(t.cursor)]:n}
function c(){let r=e(s,``,n.value)
,c=t(r.data.value??[],a().entries.value)(i).toSorted((e,t)=>o(e)-o(t)||(e.name<t.name?-1:1))
;return{stored:r,rules:c,order:Math.max(0,...c.map(o))+10}}
export{c as t};