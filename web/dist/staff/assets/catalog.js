import{pt as e,wr as t}from"./shared.js";import{_ as n,k as r}from"./words.js";import{a as i}from"./Link.js";async function a(e,t){let{version:n,entries:i}=await r(e,t)
;return i.map(({name:t,values:r})=>({section:e,name:t,version:n,base:r}))}
function o(...t){let r=i().entries.value
,o=e(async()=>(await Promise.all(t.map(e=>a(e)))).flat(),``,n.value).data.value
;return o?s(o,r):void 0}
function s(e,n){return r=>{let i=[...e.map(e=>({...e,values:e.base})),...n].filter(e=>e.section===r)
;return[...new Map(i.map(e=>[e.name,e])).values()].flatMap(({values:e,...n})=>e?[{...n,values:e,title:String(e.title??e.nick??t(n.name))}]:[])}}
var c=(e,n,r)=>e(n).find(e=>e.name===r)?.title??t(r)
;export{o as i,a as n,c as r,s as t};