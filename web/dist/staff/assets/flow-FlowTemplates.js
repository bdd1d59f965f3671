import{Br as e,Gt as u,Jt as m,Tt as r,jt as l,ln as a,ti as o,wt as s,yn as c}from"./shared.js";import{i}from"./catalog.js";import{t}from"./Tile.js";import{t as d}from"./NewEntry.js";import{A as f,i as p,n,t as h}from"./templates.js";var g={simple:r,topics:u,hours:l,email:m,bot:s,survey:a}
;function _(){let u=i(...h)
,m=e(null)
;if(!u)return null;let r=m.value
;return c(o,{children:[c(`h2`,{children:f(`templates`)}),c(`div`,{class:`admin-choice-tiles`,children:n.map(e=>{let[r,l]=[f(`template.${e}`),p(e,u)]
,a=u(`queue`).length>0&&(e===`hours`||e===`bot`)?e:`queue`
,o=f(l?`template.${e}.detail`:`needs.${a}`)
;return c(t,{icon:g[e],title:r,detail:o,onSelect:l&&(()=>m.value={title:r,steps:l})},e)})}),r&&c(d,{section:`flow`,preset:{title:r.title,values:async()=>({toml:``,steps:r.steps})},onClose:()=>m.value=null})]})}
export{_ as default};