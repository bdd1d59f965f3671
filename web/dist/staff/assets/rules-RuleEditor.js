import{C as e,En as t,S as n,Tt as r,Xr as i,cn as a}from"./shared.js";import{d as o}from"./Fields.js";import{t as s}from"./EntryForm.js";import{i as c}from"./catalog.js";import{a as l}from"./Link.js";import{I as u,at as d,l as f}from"./words.js";import{a as p,i as m,l as h,n as g,o as _,r as v,t as y,u as b}from"./rules.js";var x={words:p,from:p,add_tags:_}
,S={words:[`message`],snooze:[`message`,`entered`]}
,C={verified:{verified:!0},sender:{sender:`machine`},assignment:{assignment:`unassigned`},snooze:{snooze:`1d`},dismiss:{dismiss:!0,when:`entered`}}
;function w({stored:e,values:n}){let r=c(...v)
;return t(`div`,{class:`rule-editor`,children:[t(`div`,{class:`rule-summary`,children:[t(`p`,{dir:`auto`,children:r&&m(n,r)}),t(h,{name:e.name,rule:n})]}),t(s,{stored:e,only:[`title`,`when`]}),t(T,{kind:`if`,keys:g,stored:e,values:n}),t(T,{kind:`do`,keys:y,stored:e,values:n}),t(s,{stored:e,only:u.value?[`disabled`,`order`]:[`disabled`]})]})}
function T({kind:c,keys:p,stored:m,values:h}){let g=l()
,_=i([])
,v=p.filter(t=>t in h||t===e.value.field||_.value.includes(t))
;v.some(e=>!_.value.includes(e))&&(_.value=v);
let y=e=>S[e]?.includes(String(h.when))??(u.value||e!==`if`&&e!==`set`)
,w=e=>{g.put(m,{...h,...C[e]}),n({field:e})
}
,T=e=>{g.put(m,d(h,e,void 0)),n({field:``}),_.value=v.filter(t=>t!==e)
}
;return t(`section`,{children:[t(`h2`,{children:b(c)}),(c===`do`||v.length===0)&&t(`p`,{class:`soft`,children:b(c===`do`?`do.help`:`if.none`)}),v.map(e=>t(`div`,{class:`rule-part`,children:[t(s,{stored:m,only:[e],controls:x}),t(o,{label:f(`rule`,[e]),onRemove:()=>T(e)})]},e)),t(`div`,{class:`row wrap`,role:`group`,"aria-label":b(`${c}.add`),children:p.filter(e=>!v.includes(e)&&y(e)).map(e=>t(r,{small:!0,icon:a,onClick:()=>w(e),children:f(`rule`,[e])},e))})]})}
export{w as default};