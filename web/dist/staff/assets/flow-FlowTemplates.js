import{En as e,Mt as t,Qt as n,Rt as r,ci as i,gn as a,jt as o,qr as s,tn as c}from"./shared.js";import{i as l}from"./catalog.js";import{t as u}from"./Tile.js";import{t as d}from"./NewEntry.js";import{i as f,k as p,n as m,t as h}from"./templates.js";var g={simple:t,topics:n,hours:r,email:c,bot:o,survey:a}
;function _(){let t=l(...h)
,n=s(null)
;if(!t)return null;let r=n.value
;return e(i,{children:[e(`h2`,{children:p(`templates`)}),e(`div`,{class:`admin-choice-tiles`,children:m.map(r=>{let[i,a]=[p(`template.${r}`),f(r,t)]
,o=t(`queue`).length>0&&(r===`hours`||r===`bot`)?r:`queue`
,s=p(a?`template.${r}.detail`:`needs.${o}`)
;return e(u,{icon:g[r],title:i,detail:s,onSelect:a&&(()=>n.value={title:i,steps:a})},r)})}),r&&e(d,{section:`flow`,preset:{title:r.title,values:async()=>({toml:``,steps:r.steps})},onClose:()=>n.value=null})]})}
export{_ as default};