import{Dr as e,pt as t}from"./shared.js";import{O as n,_ as r}from"./words.js";import{a as i}from"./Link.js";async function a(e,t){let{version:r,entries:i}=await n(e,t)
;return i.map(({name:t,values:n})=>({section:e,name:t,version:r,base:n}))}
function o(...e){let n=i().entries.value
,o=t(async()=>(await Promise.all(e.map(e=>a(e)))).flat(),``,r.value).data.value
;return o?s(o,n):void 0}
function s(t,n){return r=>{let i=[...t.map(e=>({...e,values:e.base})),...n].filter(e=>e.section===r)
;return[...new Map(i.map(e=>[e.name,e])).values()].flatMap(({values:t,...n})=>t?[{...n,values:t,title:String(t.title??t.nick??e(n.name))}]:[])}}
var c=(t,n,r)=>t(n).find(e=>e.name===r)?.title??e(r)
;export{o as i,a as n,c as r,s as t};