import{dt as e,vr as t}from"./shared.js";import{O as n,_ as r}from"./words.js";import{a as i}from"./Link.js";async function a(e,t){let{version:r,entries:i}=await n(e,t)
;return i.map(({name:t,values:n})=>({section:e,name:t,version:r,base:n}))}
function o(...t){let n=i().entries.value
,o=e(async()=>(await Promise.all(t.map(e=>a(e)))).flat(),``,r.value).data.value
;return o?s(o,n):void 0}
function s(e,n){return r=>{let i=[...e.map(e=>({...e,values:e.base})),...n].filter(e=>e.section===r)
;return[...new Map(i.map(e=>[e.name,e])).values()].flatMap(({values:e,...n})=>e?[{...n,values:e,title:String(e.title??e.nick??t(n.name))}]:[])}}
var c=(e,n,r)=>e(n).find(e=>e.name===r)?.title??t(r)
;export{o as i,a as n,c as r,s as t};