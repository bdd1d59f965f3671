import{_r as e,at as t}from"./shared.js";import{D as n,_ as r}from"./words.js";import{a}from"./Link.js";async function i(e,t){let{version:r,entries:a}=await n(e,t)
;return a.map(({name:t,values:n})=>({section:e,name:t,version:r,base:n}))}
function o(...e){let n=a().entries.value
,o=t(async()=>(await Promise.all(e.map(e=>i(e)))).flat(),``,r.value).data.value
;return o?s(o,n):void 0}
function s(t,n){return r=>{let a=[...t.map(e=>({...e,values:e.base})),...n].filter(e=>e.section===r)
;return[...new Map(a.map(e=>[e.name,e])).values()].flatMap(({values:t,...n})=>t?[{...n,values:t,title:String(t.title??t.nick??e(n.name))}]:[])}}
var c=(t,n,r)=>t(n).find(e=>e.name===r)?.title??e(r)
;export{o as i,i as n,c as r,s as t};