import{C as e,En as t,S,Tt as w,cn as v,qr as h}from"./shared.js";import{f}from"./Fields.js";import{t as T}from"./EntryForm.js";import{i}from"./catalog.js";import{G as p,L as u,S as y,f as C,l,ot as m}from"./words.js";import{a,t as g}from"./Link.js";import{a as _,c,d,f as b,i as x,n,o,r,s,t as E}from"./rules.js";var D={words:o,from:o,add_tags:c,assign:_,say:s}
,O={words:[`message`],snooze:[`message`,`entered`]}
,k={verified:{verified:!0},sender:{sender:`machine`},assignment:{assignment:`unassigned`},snooze:{snooze:`1d`},dismiss:{dismiss:!0,when:`entered`}}
,A=10
;function j({stored:e,values:S}){let w=i(...r)
;return t(`div`,{class:`rule-editor`,children:[t(`div`,{class:`rule-summary`,children:[t(`p`,{dir:`auto`,children:w&&x(S,w)}),t(d,{name:e.name,rule:S})]}),t(T,{stored:e,only:[`title`,`when`]}),w&&[`overdue`,`unattended`].includes(String(S.when))&&t(M,{catalog:w}),t(N,{kind:`if`,keys:n,stored:e,values:S}),t(N,{kind:`do`,keys:E,stored:e,values:S}),t(T,{stored:e,only:u.value?[`disabled`,`order`]:[`disabled`]})]})}
function M({catalog:e}){let S=`reply_target`
,w=[...e(`service`),...e(`channel`).filter(({values:e})=>S in e)]
;return t(`section`,{children:[t(`p`,{class:`soft`,children:b(`target`,{label:l(`service`,[S])})}),t(`div`,{class:`row wrap`,children:w.slice(0,A).map(({section:e,name:w,title:v,values:h})=>t(g,{to:{section:e,name:w,field:S},children:[v,`: `,S in h?C(p(y(e),[S]),h[S]):b(`target.default`)]},`${e} ${w}`))})]})}
function N({kind:i,keys:p,stored:y,values:C}){let g=a()
,_=h([])
,c=p.filter(t=>t in C||t===e.value.field||_.value.includes(t))
;c.some(e=>!_.value.includes(e))&&(_.value=c);
let d=e=>{g.put(y,{...C,...k[e]}),S({field:e})
}
,x=e=>{g.put(y,m(C,e,void 0)),S({field:``}),_.value=c.filter(t=>t!==e)
}
;return t(`section`,{children:[t(`h2`,{children:b(i)}),(i===`do`||c.length===0)&&t(`p`,{class:`soft`,children:b(i===`do`?`do.help`:`if.none`)}),c.map(e=>t(`div`,{class:`rule-part`,children:[t(T,{stored:y,only:[e],controls:D}),t(f,{label:l(`rule`,[e]),onRemove:()=>x(e)})]},e)),t(`div`,{class:`row wrap`,role:`group`,"aria-label":b(`${i}.add`),children:p.filter(e=>!c.includes(e)&&(O[e]?.includes(String(C.when))??(u.value||e!==`if`&&e!==`set`))).map(e=>t(w,{small:!0,icon:v,onClick:()=>d(e),children:l(`rule`,[e])},e))})]})}
export{j as default};