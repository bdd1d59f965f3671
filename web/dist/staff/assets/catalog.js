import{_r as e,at as t}from"./shared.js";import{_ as n,k as r}from"./words.js";import{a}from"./Link.js";async function i(e,t){let{version:n,entries:a}=await r(e,t)
;return a.map(({name:t,values:r})=>({section:e,name:t,version:n,base:r}))}
function o(...e){let r=a().entries.value
,o=t(async()=>(await Promise.all(e.map(e=>i(e)))).flat(),``,n.value).data.value
;return o?s(o,r):void 0}
function s(t,n){return r=>{let a=[...t.map(e=>({...e,values:e.base})),...n].filter(e=>e.section===r)
;return[...new Map(a.map(e=>[e.name,e])).values()].flatMap(({values:t,...n})=>t?[{...n,values:t,title:String(t.title??t.nick??e(n.name))}]:[])}}
var c=(t,n,r)=>t(n).find(e=>e.name===r)?.title??e(r)
;export{o as i,i as n,c as r,s as t};