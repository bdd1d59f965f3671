import{$t as e,At as t,It as n,Vr as r,Xt as i,kt as a,mn as o,ni as s,wn as c}from"./shared.js";import{i as l}from"./catalog.js";import{t as u}from"./Tile.js";import{t as d}from"./NewEntry.js";import{i as f,k as p,n as m,t as h}from"./templates.js";var g={simple:t,topics:i,hours:n,email:e,bot:a,survey:o}
;function _(){let e=l(...h)
,t=r(null)
;if(!e)return null;let n=t.value
;return c(s,{children:[c(`h2`,{children:p(`templates`)}),c(`div`,{class:`admin-choice-tiles`,children:m.map(n=>{let[r,i]=[p(`template.${n}`),f(n,e)]
,a=e(`queue`).length>0&&(n===`hours`||n===`bot`)?n:`queue`
,o=p(i?`template.${n}.detail`:`needs.${a}`)
;return c(u,{icon:g[n],title:r,detail:o,onSelect:i&&(()=>t.value={title:r,steps:i})},n)})}),n&&c(d,{section:`flow`,preset:{title:n.title,values:async()=>({toml:``,steps:n.steps})},onClose:()=>t.value=null})]})}
export{_ as default};