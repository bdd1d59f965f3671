import{En as e,Xr as t,di as n}from"./shared.js";import{ct as r}from"./channels.js";import{i}from"./catalog.js";import{_ as a,j as o,ot as s,q as c,t as l,x as u}from"./words.js";import{a as d}from"./Link.js";import{t as f}from"./Tile.js";import{n as p,t as m}from"./NewEntry.js";import{n as h,r as g,t as _}from"./providers.js";async function v(e,t){let[n,r,i]=[t(`service`),`service`,`messaging`]
,o=n.find(({values:e})=>c(e.async))??n.find(e=>e.name===i)
,{unit:s,queue:l,hours:u,masks:d,dispositions:f}=n[0]?.values??{}
;if(o||!s||!l)return o?.name;let m={...await p(e,r,i,g(`service`)),unit:s,queue:l,async:!0}
,h={...u&&{hours:u},...d&&{masks:d},...f&&{dispositions:f}}
;return e.put({section:r,name:i,version:a.peek()},{...m,...h}),i}
async function y(e,t,n){let r=s({kind:n},`service`,await v(e,t))
;return n===`email`?{...r,since:`${new Date().toISOString().slice(0,16)}:00Z`}:(t(`messaging`).length>0||o.data.peek()?.public_url?.startsWith(`https:`)||e.put({section:`messaging`,name:``,version:a.peek()},{}),r)}
function b(){let a=d()
,o=i(`service`,`messaging`)
,s=t(``)
,c=(u(`channel`).anyOf??[]).map(({title:e=``})=>e)
,p=[...new Set([..._,...c])].filter(e=>c.includes(e))
;if(!o)return null;let v={title:l(s.value),values:()=>y(a,o,s.value)}
;return e(n,{children:[e(`h2`,{children:g(`add`)}),e(`div`,{class:`admin-choice-tiles`,children:p.map(t=>{let n=h(t)
;return e(f,{icon:r(t),title:l(t),detail:n?g(n):``,onSelect:()=>s.value=t},t)})}),s.value&&e(m,{section:`channel`,preset:v,onClose:()=>s.value=``})]})}
export{b as default};