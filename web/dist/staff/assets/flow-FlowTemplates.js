import{En as e,Mt as u,Qt as m,Rt as r,ci as l,gn as a,jt as o,qr as s,tn as c}from"./shared.js";import{i}from"./catalog.js";import{t}from"./Tile.js";import{t as d}from"./NewEntry.js";import{i as f,k as p,n,t as h}from"./templates.js";var g={simple:u,topics:m,hours:r,email:c,bot:o,survey:a}
;function _(){let u=i(...h)
,m=s(null)
;if(!u)return null;let r=m.value
;return e(l,{children:[e(`h2`,{children:p(`templates`)}),e(`div`,{class:`admin-choice-tiles`,children:n.map(r=>{let[l,a]=[p(`template.${r}`),f(r,u)]
,o=u(`queue`).length>0&&(r===`hours`||r===`bot`)?r:`queue`
,s=p(a?`template.${r}.detail`:`needs.${o}`)
;return e(t,{icon:g[r],title:l,detail:s,onSelect:a&&(()=>m.value={title:l,steps:a})},r)})}),r&&e(d,{section:`flow`,preset:{title:r.title,values:async()=>({toml:``,steps:r.steps})},onClose:()=>m.value=null})]})}
export{_ as default};