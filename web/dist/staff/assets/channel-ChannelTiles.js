import{En as e,ci as u,qr as p}from"./shared.js";import{ct as g}from"./channels.js";import{i}from"./catalog.js";import{M as d,S as o,_,ot as c,q as l,t}from"./words.js";import{a}from"./Link.js";import{t as f}from"./Tile.js";import{n,t as m}from"./NewEntry.js";import{n as h,r,t as s}from"./providers.js";async function v(e,u){let[p,g,i]=[u(`service`),`service`,`messaging`]
,d=p.find(({values:e})=>l(e.async))??p.find(e=>e.name===i)
,{unit:o,queue:c,hours:t,masks:a,dispositions:f}=p[0]?.values??{}
;if(d||!o||!c)return d?.name;let m={...await n(e,g,i,r(`service`)),unit:o,queue:c,async:!0}
,h={...t&&{hours:t},...a&&{masks:a},...f&&{dispositions:f}}
;return e.put({section:g,name:i,version:_.peek()},{...m,...h}),i}
async function y(e,u,p){let g=c({kind:p},`service`,await v(e,u))
;return p===`email`?{...g,since:`${new Date().toISOString().slice(0,16)}:00Z`}:(u(`messaging`).length>0||d.data.peek()?.public_url?.startsWith(`https:`)||e.put({section:`messaging`,name:``,version:_.peek()},{}),g)}
function b(){let d=a()
,_=i(`service`,`messaging`)
,c=p(``)
,l=(o(`channel`).anyOf??[]).map(({title:e=``})=>e)
,n=[...new Set([...s,...l])].filter(e=>l.includes(e))
;if(!_)return null;let v={title:t(c.value),values:()=>y(d,_,c.value)}
;return e(u,{children:[e(`h2`,{children:r(`add`)}),e(`div`,{class:`admin-choice-tiles`,children:n.map(u=>{let p=h(u)
;return e(f,{icon:g(u),title:t(u),detail:p?r(p):``,onSelect:()=>c.value=u},u)})}),c.value&&e(m,{section:`channel`,preset:v,onClose:()=>c.value=``})]})}
export{b as default};