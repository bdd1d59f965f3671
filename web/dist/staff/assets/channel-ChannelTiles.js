import{En as e,ci as t,qr as n}from"./shared.js";import{ct as r}from"./channels.js";import{i}from"./catalog.js";import{M as a,S as o,_ as s,ot as c,q as l,t as u}from"./words.js";import{a as d}from"./Link.js";import{t as f}from"./Tile.js";import{n as p,t as m}from"./NewEntry.js";import{n as h,r as g,t as _}from"./providers.js";async function v(e,t){let[n,r,i]=[t(`service`),`service`,`messaging`]
,a=n.find(({values:e})=>l(e.async))??n.find(e=>e.name===i)
,{unit:o,queue:c,hours:u,masks:d,dispositions:f}=n[0]?.values??{}
;if(a||!o||!c)return a?.name;let m={...await p(e,r,i,g(`service`)),unit:o,queue:c,async:!0}
,h={...u&&{hours:u},...d&&{masks:d},...f&&{dispositions:f}}
;return e.put({section:r,name:i,version:s.peek()},{...m,...h}),i}
async function y(e,t,n){let r=c({kind:n},`service`,await v(e,t))
;return n===`email`?{...r,since:`${new Date().toISOString().slice(0,16)}:00Z`}:(t(`messaging`).length>0||a.data.peek()?.public_url?.startsWith(`https:`)||e.put({section:`messaging`,name:``,version:s.peek()},{}),r)}
function b(){let a=d()
,s=i(`service`,`messaging`)
,c=n(``)
,l=(o(`channel`).anyOf??[]).map(({title:e=``})=>e)
,p=[...new Set([..._,...l])].filter(e=>l.includes(e))
;if(!s)return null;let v={title:u(c.value),values:()=>y(a,s,c.value)}
;return e(t,{children:[e(`h2`,{children:g(`add`)}),e(`div`,{class:`admin-choice-tiles`,children:p.map(t=>{let n=h(t)
;return e(f,{icon:r(t),title:u(t),detail:n?g(n):``,onSelect:()=>c.value=t},t)})}),c.value&&e(m,{section:`channel`,preset:v,onClose:()=>c.value=``})]})}
export{b as default};