import{Br as e,b,tn as y,vt as S,x,yn as C}from"./shared.js";import{f}from"./Fields.js";import{t}from"./EntryForm.js";import{i}from"./catalog.js";import{a,t as u}from"./Link.js";import{L as d,l,ot as h}from"./words.js";import{a as m,c,f as g,i as _,l as v,n,o,p,r,s,t as w}from"./rules.js";var T={languages:s,words:o,from:o,add_tags:v,assign:m,say:c}
,E={words:[`message`],snooze:[`message`,`entered`]}
,D={verified:{verified:!0},sender:{sender:`machine`},assignment:{assignment:`unassigned`},snooze:{snooze:`1d`},dismiss:{dismiss:!0,when:`entered`}}
;function O({stored:e,values:b}){let y=i(...r)
;return C(`div`,{class:`rule-editor`,children:[C(`div`,{class:`rule-summary`,children:[C(`p`,{dir:`auto`,children:y&&_(b,y)}),C(g,{name:e.name,rule:b})]}),C(t,{stored:e,only:[`title`,`when`]}),[`overdue`,`unattended`].includes(String(b.when))&&C(`p`,{children:C(u,{to:{section:`queue`},children:p(`target`)})}),C(k,{kind:`if`,keys:n,stored:e,values:b}),C(k,{kind:`do`,keys:w,stored:e,values:b}),C(t,{stored:e,only:d.value?[`disabled`,`order`]:[`disabled`]})]})}
function k({kind:i,keys:u,stored:m,values:c}){let g=a()
,_=e([])
,v=u.filter(e=>e in c||e===x.value.field||_.value.includes(e))
;i===`do`&&v.length===0&&x.value.field===`languages`&&v.push(`queue`),v.some(e=>!_.value.includes(e))&&(_.value=v);
let n=e=>{g.put(m,{...c,...D[e]}),b({field:e})
}
,o=e=>{g.put(m,h(c,e,void 0)),b({field:``}),_.value=v.filter(b=>b!==e)
}
;return C(`section`,{children:[C(`h2`,{children:p(i)}),(i===`do`||v.length===0)&&C(`p`,{class:`soft`,children:p(i===`do`?`do.help`:`if.none`)}),v.map(e=>C(`div`,{class:`rule-part`,children:[C(t,{stored:m,only:[e],controls:T}),C(f,{label:l(`rule`,[e]),onRemove:()=>o(e)})]},e)),C(`div`,{class:`row wrap`,role:`group`,"aria-label":p(`${i}.add`),children:u.filter(e=>!v.includes(e)&&(E[e]?.includes(String(c.when))??(d.value||e!==`if`&&e!==`set`))).map(e=>C(S,{small:!0,icon:y,onClick:()=>n(e),children:l(`rule`,[e])},e))})]})}
export{O as default};