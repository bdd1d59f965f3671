import{pt as e,wr as t}from"./shared.js";import{_ as n,k as r}from"./words.js";import{a}from"./Link.js";async function i(e,t){let{version:n,entries:a}=await r(e,t)
;return a.map(({name:t,values:r})=>({section:e,name:t,version:n,base:r}))}
function o(...t){let r=a().entries.value
,o=e(async()=>(await Promise.all(t.map(e=>i(e)))).flat(),``,n.value).data.value
;return o?s(o,r):void 0}
function s(e,n){return r=>{let a=[...e.map(e=>({...e,values:e.base})),...n].filter(e=>e.section===r)
;return[...new Map(a.map(e=>[e.name,e])).values()].flatMap(({values:e,...n})=>e?[{...n,values:e,title:String(e.title??e.nick??t(n.name))}]:[])}}
var c=(e,n,r)=>e(n).find(e=>e.name===r)?.title??t(r)
;export{o as i,i as n,c as r,s as t};