import{Mt as e,Qt as t,Rt as n,Tn as r,Vr as i,hn as a,jt as o,ni as s,tn as c}from"./shared.js";import{i as l}from"./catalog.js";import{t as u}from"./Tile.js";import{t as d}from"./NewEntry.js";import{i as f,k as p,n as m,t as h}from"./templates.js";var g={simple:e,topics:t,hours:n,email:c,bot:o,survey:a}
;function _(){let e=l(...h)
,t=i(null)
;if(!e)return null;let n=t.value
;return r(s,{children:[r(`h2`,{children:p(`templates`)}),r(`div`,{class:`admin-choice-tiles`,children:m.map(n=>{let[i,a]=[p(`template.${n}`),f(n,e)]
,o=e(`queue`).length>0&&(n===`hours`||n===`bot`)?n:`queue`
,s=p(a?`template.${n}.detail`:`needs.${o}`)
;return r(u,{icon:g[n],title:i,detail:s,onSelect:a&&(()=>t.value={title:i,steps:a})},n)})}),n&&r(d,{section:`flow`,preset:{title:n.title,values:async()=>({toml:``,steps:n.steps})},onClose:()=>t.value=null})]})}
export{_ as default};