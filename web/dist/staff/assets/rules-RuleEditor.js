import{C as e,En as t,S as n,Tt as r,cn as i,qr as a}from"./shared.js";import{f as o}from"./Fields.js";import{t as s}from"./EntryForm.js";import{i as c}from"./catalog.js";import{G as l,L as u,S as d,f,l as p,ot as m}from"./words.js";import{a as h,t as g}from"./Link.js";import{a as _,c as v,d as y,f as b,i as x,n as S,o as C,r as w,s as T,t as E}from"./rules.js";var D={words:C,from:C,add_tags:v,assign:_,say:T}
,O={words:[`message`],snooze:[`message`,`entered`]}
,k={verified:{verified:!0},sender:{sender:`machine`},assignment:{assignment:`unassigned`},snooze:{snooze:`1d`},dismiss:{dismiss:!0,when:`entered`}}
,A=10
;function j({stored:e,values:n}){let r=c(...w)
;return t(`div`,{class:`rule-editor`,children:[t(`div`,{class:`rule-summary`,children:[t(`p`,{dir:`auto`,children:r&&x(n,r)}),t(y,{name:e.name,rule:n})]}),t(s,{stored:e,only:[`title`,`when`]}),r&&[`overdue`,`unattended`].includes(String(n.when))&&t(M,{catalog:r}),t(N,{kind:`if`,keys:S,stored:e,values:n}),t(N,{kind:`do`,keys:E,stored:e,values:n}),t(s,{stored:e,only:u.value?[`disabled`,`order`]:[`disabled`]})]})}
function M({catalog:e}){let n=`reply_target`
,r=[...e(`service`),...e(`channel`).filter(({values:e})=>n in e)]
;return t(`section`,{children:[t(`p`,{class:`soft`,children:b(`target`,{label:p(`service`,[n])})}),t(`div`,{class:`row wrap`,children:r.slice(0,A).map(({section:e,name:r,title:i,values:a})=>t(g,{to:{section:e,name:r,field:n},children:[i,`: `,n in a?f(l(d(e),[n]),a[n]):b(`target.default`)]},`${e} ${r}`))})]})}
function N({kind:c,keys:l,stored:d,values:f}){let g=h()
,_=a([])
,v=l.filter(t=>t in f||t===e.value.field||_.value.includes(t))
;v.some(e=>!_.value.includes(e))&&(_.value=v);
let y=e=>O[e]?.includes(String(f.when))??(u.value||e!==`if`&&e!==`set`)
,x=e=>{g.put(d,{...f,...k[e]}),n({field:e})
}
,S=e=>{g.put(d,m(f,e,void 0)),n({field:``}),_.value=v.filter(t=>t!==e)
}
;return t(`section`,{children:[t(`h2`,{children:b(c)}),(c===`do`||v.length===0)&&t(`p`,{class:`soft`,children:b(c===`do`?`do.help`:`if.none`)}),v.map(e=>t(`div`,{class:`rule-part`,children:[t(s,{stored:d,only:[e],controls:D}),t(o,{label:p(`rule`,[e]),onRemove:()=>S(e)})]},e)),t(`div`,{class:`row wrap`,role:`group`,"aria-label":b(`${c}.add`),children:l.filter(e=>!v.includes(e)&&y(e)).map(e=>t(r,{small:!0,icon:i,onClick:()=>x(e),children:p(`rule`,[e])},e))})]})}
export{j as default};