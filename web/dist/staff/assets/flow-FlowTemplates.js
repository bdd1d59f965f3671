import{$t as e,It as t,Lr as n,Sr as r,St as i,gt as a,ht as o,ln as s,zt as c}from"./shared.js";import{i as l}from"./catalog.js";import{t as u}from"./Tile.js";import{t as d}from"./NewEntry.js";import{i as f,k as p,n as m,t as h}from"./templates.js";var g={simple:a,topics:t,hours:i,email:c,bot:o,survey:e}
;function _(){let e=l(...h)
,t=r(null)
;if(!e)return null;let i=t.value
;return s(n,{children:[s(`h2`,{children:p(`templates`)}),s(`div`,{class:`admin-choice-tiles`,children:m.map(n=>{let[r,i]=[p(`template.${n}`),f(n,e)]
,a=e(`queue`).length>0&&(n===`hours`||n===`bot`)?n:`queue`
,o=p(i?`template.${n}.detail`:`needs.${a}`)
;return s(u,{icon:g[n],title:r,detail:o,onSelect:i&&(()=>t.value={title:r,steps:i})},n)})}),i&&s(d,{section:`flow`,preset:{title:i.title,values:async()=>({toml:``,steps:i.steps})},onClose:()=>t.value=null})]})}
export{_ as default};