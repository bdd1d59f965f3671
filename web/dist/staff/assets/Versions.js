import{$t as e,C as t,Cn as n,En as r,Ft as i,Ht as a,Ir as o,Pr as s,Rt as c,Tr as l,Tt as u,Wt as d,Xr as f,Zn as p,ar as ee,di as m,en as h,ft as te,oi as g,pt as _,ui as v,vt as y,yt as b,zt as ne}from"./shared.js";import{A as x,D as re,G as S,L as ie,T as C,U as w,_ as T,a as E,at as D,c as ae,f as O,g as k,i as A,it as j,k as oe,n as se,u as M,ut as N,x as P}from"./words.js";import{a as F,n as ce,s as le,t as I}from"./Link.js";import{t as L}from"./Loaded.js";import{t as R}from"./Notice.js";import{t as z}from"./Sheet.js";import{t as ue}from"./Fold.js";import{t as B}from"./Consequences.js";import{c as de}from"./Prose.js";import{n as et,t as tt}from"./Copy.js";var V=400
,H={same:` `,added:`+`,removed:`-`}
,nt=({hunks:e})=>e.flatMap(({old_start:e,new_start:t,lines:n})=>{let r=e=>n.filter(({kind:t})=>t!==e).length
;return[`@@ -${e},${r(`added`)} +${t},${r(`removed`)} @@`,...n.map(({kind:e,text:t})=>H[e]+t)]}).join(`
`)
;function U({diff:e}){let t=e.hunks.flatMap(({old_start:e,new_start:t,lines:n})=>{let[r,i]=[e,t]
;return n.map(({kind:e,text:t},n)=>{let a=e===`removed`?r:i
;return e!==`added`&&(r+=1),e!==`removed`&&(i+=1),{kind:e,text:t,number:a,isFirst:n===0}})})
;return t.length===0?null:r(ue,{title:N(`change.showText`),reveal:ie.value,children:r(`figure`,{class:`admin-diff`,tabIndex:0,dir:`ltr`,"aria-label":N(`change.diff`),children:[t.slice(0,V).map(({kind:e,text:t,number:n,isFirst:i},a)=>r(`div`,{class:`${e} ${i?`first`:``}`,children:[r(`span`,{"aria-hidden":`true`,children:n}),r(`span`,{children:H[e]}),r(`code`,{children:t})]},a)),(e.truncated||t.length>V)&&r(`figcaption`,{children:N(`change.truncated`)})]})})}
var W=50
;function G({section:e,path:t,from:n,to:r,only:i}){let a=S(P(e),t)
,o={label:M(e,t),from:O(a,n),to:O(a,r)}
;if(i===`fact`||w(a)&&o.from===o.to)return N(`words.replaced`,o);if(r===void 0&&a.default===void 0)return N(`words.removed`,o);if(i===`new`||n===void 0&&a.default===void 0)return N(`words.set`,o);let s=!w(a)&&[`text`,`localized`].includes(a[`x-kind`]??``)
;return N(s?`words.changedText`:`words.changed`,o)}
function rt({section:e,name:t,key:n,kind:r,from:i,to:a,secret:o}){let s=A({section:e,name:t})
;if(!n)return N(`words.entry.${r}`,{entry:s});let c=o||e===`flow`?`fact`:void 0
;return`${s} · ${G({section:e,path:n.split(`.`),from:i,to:a,only:c})}`}
function K({changes:e,count:t=e.length}){return r(`ul`,{class:`admin-words`,children:[e.slice(0,W).map((e,t)=>r(`li`,{children:rt(e)},t)),t>W&&r(`li`,{children:N(`words.more`,{count:t-W})})]})}
var it=400
;function at(){let e=F()
,n=(e.applied.value?.outcome.version??-1)>=T.value&&!t.value.page
,i=e.entries.value.length>0
;return!i&&!n&&!e.lostSecrets.value?null:r(`aside`,{class:`admin-change`,id:`change`,"aria-label":N(`change.title`),children:[e.lostSecrets.value&&r(R,{kind:`warning`,children:N(`change.lostSecrets`)}),r(i?ot:st,{draft:e})]})}
function ot({draft:e}){let t=e.entries.value
,{outcome:n,entries:i}=e.check.value??{}
,o=e.intervening.value
,s=f(!1)
,c=s.value||e.hasConflicts.value
;return r(m,{children:[r(`div`,{class:`details ${c?`open`:``}`,tabIndex:0,role:`group`,"aria-label":N(`change.title`),children:[c&&r(`h2`,{children:N(`change.title`)}),n&&r(B,{outcome:{...n,errors:e.errors.value},entries:i}),c&&t.map(e=>r(lt,{entry:e},`${e.section} ${e.name}`)),o&&r(R,{children:[r(`p`,{role:`status`,children:N(`change.intervening`,{version:o.version})}),c&&r(K,{changes:o.changes})]}),c&&n&&r(U,{diff:n.diff}),C.value?r(R,{children:N(`readOnly`)}):c&&r(q,{note:e.note})]}),r(en,{draft:e,children:r(u,{bare:!0,icon:c?a:h,"aria-expanded":c,onClick:()=>s.value=!s.value,children:r(`b`,{children:N(`change.pending`,{count:t.length})})})})]})}
function st({draft:e}){let t=e.applied.value
,n=g(null)
;if(v(()=>{document.activeElement===document.body&&n.current?.focus()
},[t]),!t)return null;let{version:a,applied:o}=t.outcome
;return r(`div`,{class:`row wrap`,children:[r(`p`,{class:`row`,role:`status`,tabIndex:-1,ref:n,children:[r(i,{}),N(o?`change.applied`:`change.same`,{version:a})]}),r(I,{to:{page:`versions`,version:String(a)},children:N(`change.review`)})]})}
function ct(){let e=F()
,t=e.applied.value
;return t?.keys.length?r(b,{title:N(`key.title`),onClose:()=>e.applied.value={...t,keys:[]},children:[r(`p`,{children:N(`key.once`)}),t.keys.map(({name:e,key:t})=>r(`div`,{class:`labelled`,children:[r(`b`,{children:e}),r(et,{text:t,label:e})]},e))]}):null}
function lt({entry:e}){let t=F()
,{section:n,name:i,base:a,values:o,conflicts:s}=e
,c=A(e)
,l=e=>n===`flow`?N(`words.steps`):G({section:n,path:e,from:D(a,e),to:D(o,e),only:a?void 0:`new`})
;return r(`div`,{class:`entry`,children:[r(`div`,{class:`row`,children:[r(`h3`,{class:`grow`,children:r(I,{to:i?{section:n,name:i}:{section:n},children:N(`words.entry.${o?a?`changed`:`added`:`removed`}`,{entry:c})})}),r(u,{bare:!0,small:!0,icon:ne,iconLabel:N(`change.undo`,{entry:c}),onClick:()=>t.revert(e,[])})]}),r(`ul`,{class:`admin-words`,children:le(e).slice(0,n===`flow`?1:void 0).filter(e=>!ae(n,e)).map(e=>r(`li`,{children:l(e)},j(e)))}),s.map(t=>r(ut,{entry:e,path:t},j(t)))]})}
function ut({entry:e,path:t}){let n=F()
,{section:i,base:a,values:o}=e
,s=t.length>0&&i!==`flow`
,c=S(P(i),t)
,l=(e,n)=>s?`${N(e)}: ${O(c,D(n,t))}`:N(e)
,d=s?M(i,t):A(e)
;return r(R,{kind:`error`,children:[r(`p`,{children:N(a?`conflict.changed`:`conflict.deleted`,{label:d})}),i===`flow`&&a&&r(`textarea`,{class:`field`,readOnly:!0,rows:6,"aria-label":N(`conflict.theirText`),value:String(a.toml)}),r(`div`,{class:`choices-of-conflict`,children:[r(u,{small:!0,onClick:()=>n.keep(e,t),children:l(`conflict.mine`,o)}),r(u,{small:!0,onClick:()=>n.revert(e,t),children:l(`conflict.theirs`,a)})]})]})}
function dt(e){let{outcome:t,problem:r}=e.check.value??{}
;if(e.applying.value!==`no`)return{Icon:c,text:N(`change.${e.applying.value}`)};if(!e.isChecked.value)return{Icon:c,text:N(`change.checking`)};if(r)return{Icon:n,text:E(r.details)};if(e.hasConflicts.value)return{Icon:n,text:N(`change.conflicts`)};let a=e.errors.value.length
,o=t?de(t.warnings).length+t.retention.length+Number(t.removes_own_access):0
;return a>0?{Icon:n,text:N(`change.errors`,{count:a})}:t?.errors.length?{Icon:d,text:N(`change.incomplete`),isIncomplete:!0}:{Icon:i,text:o>0?N(`change.warnings`,{count:o}):N(`change.valid`),isValid:!0}}
function en({draft:e,children:t}){let{Icon:n,text:i,isValid:a,isIncomplete:o}=dt(e)
,s=f(!1)
,c=e.check.value?.outcome?.diff
,l=e.applyProblem.value
;return r(`form`,{onSubmit:t=>{t.preventDefault(),o&&(e.showsMissing.value=!0),a&&!C.value&&e.apply()
},children:[t,r(`p`,{class:`verdict soft`,role:`status`,children:[r(n,{size:`small`}),i]}),r(y,{text:l?E(l.details):``}),r(`div`,{class:`row wrap`,children:[C.value?c&&a&&r(tt,{text:nt(c),label:N(`change.diff`)}):r(u,{type:`submit`,primary:!0,disabled:!a&&!o,children:N(`change.apply`)}),r(u,{disabled:e.applying.value!==`no`,onClick:()=>{s.value&&e.discard(),s.value=!0
},onBlur:()=>s.value=!1,children:N(s.value?`change.discardAll`:`change.discard`)})]})]})}
function q({note:e}){return re.value<3?null:r(`label`,{class:`labelled`,children:[r(`span`,{class:`soft small-text`,children:N(`change.note`)}),r(`input`,{class:`field`,dir:`auto`,maxLength:it,value:e.value,onInput:({currentTarget:t})=>e.value=t.value})]})}
function J(){let e=f([])
;return{cursors:e,cursor:e.value.at(-1)}}
function Y({pages:{cursors:e},next:t}){return!t&&e.value.length===0?null:r(`div`,{class:`row`,children:[r(u,{small:!0,"aria-disabled":e.value.length===0,onClick:()=>e.value=e.value.slice(0,-1),children:N(`list.previous`)}),r(`span`,{class:`soft`,role:`status`,children:N(`list.page`,{page:e.value.length+1})}),r(u,{small:!0,"aria-disabled":!t,onClick:()=>{t&&t!==e.value.at(-1)&&(e.value=[...e.value,t])
},children:N(`list.next`)})]})}
function X({kind:e,version:t,onClose:n}){let i=f(t).peek()
,a=`POST /v1/admin/config/${e}`
,o=T.value
,s={header:{"If-Match":String(o)},timeoutMs:k}
,c=_(()=>x(p(a,{...s,query:{dry_run:!0},body:{version:i}})),String(o))
,u=f(``)
,{busy:d,error:h,run:g}=te(E)
,v=c.data.value
,y=async()=>{let e={...s.header,"Idempotency-Key":l()}
,t={version:i,note:u.value.trim()||void 0}
,r=await x(ee(a,{...s,header:e,body:t}))
;oe(r.version),n(),ce({page:`versions`,version:String(r.version)})
}
;return r(b,{title:N(`restore.${e}`,{version:i}),action:C.value?void 0:N(`change.apply`),disabled:d.value||!v||v.errors.length>0||v.version===o,error:h.value,onSubmit:()=>void g(y),onClose:n,children:[e!==`reapply`&&r(`p`,{class:`soft`,children:N(`restore.explain.${e}`)}),r(L,{resource:c,children:e=>r(m,{children:[e.version===o&&!e.errors.length&&r(`p`,{children:N(`change.same`,{version:o})}),r(K,{changes:e.changes,count:e.change_count}),r(U,{diff:e.diff}),r(B,{outcome:e})]})}),C.value?r(R,{children:N(`readOnly`)}):r(q,{note:u})]})}
var Z=e=>p(`GET /v1/admin/config/versions/{version}`,{path:{version:e},timeoutMs:k})
,tn=[`seed`,`apply`,`console`,`import`,`rollback`,`reapply`]
;function Q(e){let t=tn.find(t=>t===e)
;return t?N(`source.${t}`):e}
var $=(e=``)=>e.replace(/^agent:/,``).replace(/^key:/,`${se(`key`)} `)
;function nn(){let e=J()
,{cursor:t}=e
,n=_(()=>p(`GET /v1/admin/config/versions`,{query:{cursor:t}}),t??``,T.value)
;return r(z,{title:N(`page.versions`),children:[r(L,{resource:n,children:({versions:e})=>r(`table`,{class:`admin-table`,children:[r(`thead`,{children:r(`tr`,{children:[`version`,`time`,`author`,`source`,`note`].map(e=>r(`th`,{children:N(`versions.${e}`)},e))})}),r(`tbody`,{children:e.map(({version:e,time:t,author:n,source:i,note:a})=>r(`tr`,{children:[r(`td`,{children:[r(I,{to:{page:`versions`,version:String(e)},children:N(`versions.number`,{version:e})}),` `,e===T.value&&r(`span`,{class:`chip`,children:N(`versions.active`)})]}),r(`td`,{children:t&&s(t)}),r(`td`,{children:$(n)}),r(`td`,{children:Q(i)}),r(`td`,{dir:`auto`,children:a})]},e))})]})}),r(Y,{pages:e,next:n.data.value?.cursor})]})}
function rn({version:t}){let n=_(()=>Z(t),String(t))
,i=f(null)
,a=t===T.value
,s=a?t-1:t
,c=n.data.value&&s>0&&r(m,{children:[!a&&t>1&&r(u,{small:!0,onClick:()=>i.value=`undo`,children:N(`restore.undo`,{version:t})}),r(u,{small:!0,icon:e,onClick:()=>i.value=`rollback`,children:N(`restore.rollback`,{version:s})})]})
;return r(z,{title:N(`versions.number`,{version:t}),parent:r(I,{to:{page:`versions`},children:N(`page.versions`)}),actions:c,children:[r(L,{resource:n,children:e=>r(m,{children:[r(`p`,{class:`soft`,children:[a&&N(`versions.active`),e.time&&o(e.time),$(e.author),Q(e.source)].filter(Boolean).join(` · `)}),e.note&&r(`p`,{dir:`auto`,children:e.note}),r(an,{detail:e}),r(K,{changes:e.changes,count:e.change_count}),r(U,{diff:e.diff})]})}),i.value&&r(X,{kind:i.value,version:i.value===`undo`?t:s,onClose:()=>i.value=null})]})}
function an({detail:{version:e,overwritten:t}}){let n=f(!1)
;return t?.changes.length?r(R,{kind:`warning`,children:[r(`div`,{class:`admin-rows`,children:[r(`p`,{children:N(`restore.overwritten`,{version:e,versions:t.versions.map(e=>e.version).join(`, `),count:t.versions.length})}),r(K,{changes:t.changes,count:t.change_count}),r(u,{small:!0,onClick:()=>n.value=!0,children:N(`restore.reapply`)})]}),n.value&&r(X,{kind:`reapply`,version:e,onClose:()=>n.value=!1})]}):null}
export{Z as a,ct as c,$ as i,at as l,rn as n,Y as o,nn as r,J as s,an as t,K as u};