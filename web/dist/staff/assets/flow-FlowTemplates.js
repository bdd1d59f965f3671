import{Ct as e,Kt as t,Mr as n,St as r,Ut as i,gn as a,kt as o,on as s,qr as c}from"./shared.js";import{i as l}from"./catalog.js";import{t as u}from"./Tile.js";import{t as d}from"./NewEntry.js";import{i as f,k as p,n as m,t as h}from"./templates.js";var g={simple:e,topics:i,hours:o,email:t,bot:r,survey:s}
;function _(){let e=l(...h)
,t=n(null)
;if(!e)return null;let r=t.value
;return a(c,{children:[a(`h2`,{children:p(`templates`)}),a(`div`,{class:`admin-choice-tiles`,children:m.map(n=>{let[r,i]=[p(`template.${n}`),f(n,e)]
,o=e(`queue`).length>0&&(n===`hours`||n===`bot`)?n:`queue`
,s=p(i?`template.${n}.detail`:`needs.${o}`)
;return a(u,{icon:g[n],title:r,detail:s,onSelect:i&&(()=>t.value={title:r,steps:i})},n)})}),r&&a(d,{section:`flow`,preset:{title:r.title,values:async()=>({toml:``,steps:r.steps})},onClose:()=>t.value=null})]})}
export{_ as default};