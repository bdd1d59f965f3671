import{$t as e,Dr as t,Ft as n,Ht as r,Jn as i,Rt as a,Sn as o,Tn as s,Tr as c,Tt as l,Vr as u,Wt as d,Zr as f,en as p,ft as ee,gr as te,ni as m,nr as ne,pt as h,ti as g,vt as _,w as v,yt as y,zt as re}from"./shared.js";import{A as b,D as ie,H as x,I as ae,T as S,W as C,_ as w,a as T,c as oe,f as E,g as D,i as O,it as k,k as se,lt as A,n as ce,rt as j,u as M,x as N}from"./words.js";import{a as P,n as le,s as ue,t as F}from"./Link.js";import{t as I}from"./Loaded.js";import{t as L}from"./Notice.js";import{t as R}from"./Sheet.js";import{t as de}from"./Fold.js";import{t as z}from"./Consequences.js";import{n as et,t as tt}from"./Copy.js";var B=400
,V={same:` `,added:`+`,removed:`-`}
,nt=({hunks:e})=>e.flatMap(({old_start:e,new_start:t,lines:n})=>{let r=e=>n.filter(({kind:t})=>t!==e).length
;return[`@@ -${e},${r(`added`)} +${t},${r(`removed`)} @@`,...n.map(({kind:e,text:t})=>V[e]+t)]}).join(`
`)
;function H({diff:e}){let t=e.hunks.flatMap(({old_start:e,new_start:t,lines:n})=>{let[r,i]=[e,t]
;return n.map(({kind:e,text:t},n)=>{let a=e===`removed`?r:i
;return e!==`added`&&(r+=1),e!==`removed`&&(i+=1),{kind:e,text:t,number:a,isFirst:n===0}})})
;return t.length===0?null:s(de,{title:A(`change.showText`),reveal:ae.value,children:s(`figure`,{class:`admin-diff`,tabIndex:0,dir:`ltr`,"aria-label":A(`change.diff`),children:[t.slice(0,B).map(({kind:e,text:t,number:n,isFirst:r},i)=>s(`div`,{class:`${e} ${r?`first`:``}`,children:[s(`span`,{"aria-hidden":`true`,children:n}),s(`span`,{children:V[e]}),s(`code`,{children:t})]},i)),(e.truncated||t.length>B)&&s(`figcaption`,{children:A(`change.truncated`)})]})})}
var U=50
;function W({section:e,path:t,from:n,to:r,only:i}){let a=C(N(e),t)
,o={label:M(e,t),from:E(a,n),to:E(a,r)}
;if(i===`fact`||x(a)&&o.from===o.to)return A(`words.replaced`,o);if(r===void 0&&a.default===void 0)return A(`words.removed`,o);if(i===`new`||n===void 0&&a.default===void 0)return A(`words.set`,o);let s=!x(a)&&[`text`,`localized`].includes(a[`x-kind`]??``)
;return A(s?`words.changedText`:`words.changed`,o)}
function rt({section:e,name:t,key:n,kind:r,from:i,to:a,secret:o}){let s=O({section:e,name:t})
;if(!n)return A(`words.entry.${r}`,{entry:s});let c=o||e===`flow`?`fact`:void 0
;return`${s} · ${W({section:e,path:n.split(`.`),from:i,to:a,only:c})}`}
function G({changes:e,count:t=e.length}){return s(`ul`,{class:`admin-words`,children:[e.slice(0,U).map((e,t)=>s(`li`,{children:rt(e)},t)),t>U&&s(`li`,{children:A(`words.more`,{count:t-U})})]})}
var it=400
;function at(){let e=P()
,t=(e.applied.value?.outcome.version??-1)>=w.value&&!v.value.page
,n=e.entries.value.length>0
;return!n&&!t&&!e.lostSecrets.value?null:s(`aside`,{class:`admin-change`,id:`change`,"aria-label":A(`change.title`),children:[e.lostSecrets.value&&s(L,{kind:`warning`,children:A(`change.lostSecrets`)}),s(n?ot:st,{draft:e})]})}
function ot({draft:e}){let t=e.entries.value
,{outcome:n,entries:i}=e.check.value??{}
,a=e.intervening.value
,o=u(!1)
,c=o.value||e.hasConflicts.value
;return s(m,{children:[s(`div`,{class:`details ${c?`open`:``}`,tabIndex:0,role:`group`,"aria-label":A(`change.title`),children:[c&&s(`h2`,{children:A(`change.title`)}),n&&s(z,{outcome:{...n,errors:e.errors.value},entries:i}),c&&t.map(e=>s(lt,{entry:e},`${e.section} ${e.name}`)),a&&s(L,{children:[s(`p`,{role:`status`,children:A(`change.intervening`,{version:a.version})}),c&&s(G,{changes:a.changes})]}),c&&n&&s(H,{diff:n.diff}),S.value?s(L,{children:A(`readOnly`)}):c&&s(K,{note:e.note})]}),s(en,{draft:e,children:s(l,{bare:!0,icon:c?r:p,"aria-expanded":c,onClick:()=>o.value=!o.value,children:s(`b`,{children:A(`change.pending`,{count:t.length})})})})]})}
function st({draft:e}){let t=e.applied.value
,r=f(null)
;if(g(()=>{document.activeElement===document.body&&r.current?.focus()
},[t]),!t)return null;let{version:i,applied:a}=t.outcome
;return s(`div`,{class:`row wrap`,children:[s(`p`,{class:`row`,role:`status`,tabIndex:-1,ref:r,children:[s(n,{}),A(a?`change.applied`:`change.same`,{version:i})]}),s(F,{to:{page:`versions`,version:String(i)},children:A(`change.review`)})]})}
function ct(){let e=P()
,t=e.applied.value
;return t?.keys.length?s(y,{title:A(`key.title`),onClose:()=>e.applied.value={...t,keys:[]},children:[s(`p`,{children:A(`key.once`)}),t.keys.map(({name:e,key:t})=>s(`div`,{class:`labelled`,children:[s(`b`,{children:e}),s(et,{text:t,label:e})]},e))]}):null}
function lt({entry:e}){let t=P()
,{section:n,name:r,base:i,values:a,conflicts:o}=e
,c=O(e)
,u=e=>n===`flow`?A(`words.steps`):W({section:n,path:e,from:k(i,e),to:k(a,e),only:i?void 0:`new`})
;return s(`div`,{class:`entry`,children:[s(`div`,{class:`row`,children:[s(`h3`,{class:`grow`,children:s(F,{to:r?{section:n,name:r}:{section:n},children:A(`words.entry.${a?i?`changed`:`added`:`removed`}`,{entry:c})})}),s(l,{bare:!0,small:!0,icon:re,iconLabel:A(`change.undo`,{entry:c}),onClick:()=>t.revert(e,[])})]}),s(`ul`,{class:`admin-words`,children:ue(e).slice(0,n===`flow`?1:void 0).filter(e=>!oe(n,e)).map(e=>s(`li`,{children:u(e)},j(e)))}),o.map(t=>s(ut,{entry:e,path:t},j(t)))]})}
function ut({entry:e,path:t}){let n=P()
,{section:r,base:i,values:a}=e
,o=t.length>0&&r!==`flow`
,c=C(N(r),t)
,u=(e,n)=>o?`${A(e)}: ${E(c,k(n,t))}`:A(e)
,d=o?M(r,t):O(e)
;return s(L,{kind:`error`,children:[s(`p`,{children:A(i?`conflict.changed`:`conflict.deleted`,{label:d})}),r===`flow`&&i&&s(`textarea`,{class:`field`,readOnly:!0,rows:6,"aria-label":A(`conflict.theirText`),value:String(i.toml)}),s(`div`,{class:`choices-of-conflict`,children:[s(l,{small:!0,onClick:()=>n.keep(e,t),children:u(`conflict.mine`,a)}),s(l,{small:!0,onClick:()=>n.revert(e,t),children:u(`conflict.theirs`,i)})]})]})}
function dt(e){let{outcome:t,problem:r}=e.check.value??{}
;if(e.applying.value!==`no`)return{Icon:a,text:A(`change.${e.applying.value}`)};if(!e.isChecked.value)return{Icon:a,text:A(`change.checking`)};if(r)return{Icon:o,text:T(r.details)};if(e.hasConflicts.value)return{Icon:o,text:A(`change.conflicts`)};let i=e.errors.value.length
,s=t?t.warnings.length+t.retention.length+Number(t.removes_own_access):0
;return i>0?{Icon:o,text:A(`change.errors`,{count:i})}:t?.errors.length?{Icon:d,text:A(`change.incomplete`),isIncomplete:!0}:{Icon:n,text:s>0?A(`change.warnings`,{count:s}):A(`change.valid`),isValid:!0}}
function en({draft:e,children:t}){let{Icon:n,text:r,isValid:i,isIncomplete:a}=dt(e)
,o=u(!1)
,c=e.check.value?.outcome?.diff
,d=e.applyProblem.value
;return s(`form`,{onSubmit:t=>{t.preventDefault(),a&&(e.showsMissing.value=!0),i&&!S.value&&e.apply()
},children:[t,s(`p`,{class:`verdict soft`,role:`status`,children:[s(n,{size:`small`}),r]}),s(_,{text:d?T(d.details):``}),s(`div`,{class:`row wrap`,children:[S.value?c&&i&&s(tt,{text:nt(c),label:A(`change.diff`)}):s(l,{type:`submit`,primary:!0,disabled:!i&&!a,children:A(`change.apply`)}),s(l,{disabled:e.applying.value!==`no`,onClick:()=>{o.value&&e.discard(),o.value=!0
},onBlur:()=>o.value=!1,children:A(o.value?`change.discardAll`:`change.discard`)})]})]})}
function K({note:e}){return ie.value<3?null:s(`label`,{class:`labelled`,children:[s(`span`,{class:`soft small-text`,children:A(`change.note`)}),s(`input`,{class:`field`,dir:`auto`,maxLength:it,value:e.value,onInput:({currentTarget:t})=>e.value=t.value})]})}
function q(){let e=u([])
;return{cursors:e,cursor:e.value.at(-1)}}
function J({pages:{cursors:e},next:t}){return!t&&e.value.length===0?null:s(`div`,{class:`row`,children:[s(l,{small:!0,"aria-disabled":e.value.length===0,onClick:()=>e.value=e.value.slice(0,-1),children:A(`list.previous`)}),s(`span`,{class:`soft`,role:`status`,children:A(`list.page`,{page:e.value.length+1})}),s(l,{small:!0,"aria-disabled":!t,onClick:()=>{t&&t!==e.value.at(-1)&&(e.value=[...e.value,t])
},children:A(`list.next`)})]})}
function Y({kind:e,version:t,onClose:n}){let r=u(t).peek()
,a=`POST /v1/admin/config/${e}`
,o=w.value
,c={header:{"If-Match":String(o)},timeoutMs:D}
,l=h(()=>b(i(a,{...c,query:{dry_run:!0},body:{version:r}})),String(o))
,d=u(``)
,{busy:f,error:p,run:g}=ee(T)
,_=l.data.value
,v=async()=>{let e={...c.header,"Idempotency-Key":te()}
,t={version:r,note:d.value.trim()||void 0}
,i=await b(ne(a,{...c,header:e,body:t}))
;se(i.version),n(),le({page:`versions`,version:String(i.version)})
}
;return s(y,{title:A(`restore.${e}`,{version:r}),action:S.value?void 0:A(`change.apply`),disabled:f.value||!_||_.errors.length>0||_.version===o,error:p.value,onSubmit:()=>void g(v),onClose:n,children:[e===`rollback`&&s(`p`,{class:`soft`,children:A(`restore.explain`)}),s(I,{resource:l,children:e=>s(m,{children:[e.version===o&&!e.errors.length&&s(`p`,{children:A(`change.same`,{version:o})}),s(G,{changes:e.changes,count:e.change_count}),s(H,{diff:e.diff}),s(z,{outcome:e})]})}),S.value?s(L,{children:A(`readOnly`)}):s(K,{note:d})]})}
var X=e=>i(`GET /v1/admin/config/versions/{version}`,{path:{version:e},timeoutMs:D})
,tn=[`seed`,`apply`,`console`,`import`,`rollback`,`reapply`]
;function Z(e){let t=tn.find(t=>t===e)
;return t?A(`source.${t}`):e}
var Q=(e=``)=>e.replace(/^agent:/,``).replace(/^key:/,`${ce(`key`)} `)
;function nn(){let e=q()
,{cursor:t}=e
,n=h(()=>i(`GET /v1/admin/config/versions`,{query:{cursor:t}}),t??``,w.value)
;return s(R,{title:A(`page.versions`),children:[s(I,{resource:n,children:({versions:e})=>s(`table`,{class:`admin-table`,children:[s(`thead`,{children:s(`tr`,{children:[`version`,`time`,`author`,`source`,`note`].map(e=>s(`th`,{children:A(`versions.${e}`)},e))})}),s(`tbody`,{children:e.map(({version:e,time:t,author:n,source:r,note:i})=>s(`tr`,{children:[s(`td`,{children:[s(F,{to:{page:`versions`,version:String(e)},children:A(`versions.number`,{version:e})}),` `,e===w.value&&s(`span`,{class:`chip`,children:A(`versions.active`)})]}),s(`td`,{children:t&&c(t)}),s(`td`,{children:Q(n)}),s(`td`,{children:Z(r)}),s(`td`,{dir:`auto`,children:i})]},e))})]})}),s(J,{pages:e,next:n.data.value?.cursor})]})}
function rn({version:n}){let r=h(()=>X(n),String(n))
,i=u(!1)
,a=n===w.value
,o=a?n-1:n
,c=r.data.value&&o>0&&s(l,{small:!0,icon:e,onClick:()=>i.value=!0,children:A(`restore.rollback`,{version:o})})
;return s(R,{title:A(`versions.number`,{version:n}),parent:s(F,{to:{page:`versions`},children:A(`page.versions`)}),actions:c,children:[s(I,{resource:r,children:e=>s(m,{children:[s(`p`,{class:`soft`,children:[a&&A(`versions.active`),e.time&&t(e.time),Q(e.author),Z(e.source)].filter(Boolean).join(` · `)}),e.note&&s(`p`,{dir:`auto`,children:e.note}),s($,{detail:e}),s(G,{changes:e.changes,count:e.change_count}),s(H,{diff:e.diff})]})}),i.value&&s(Y,{kind:`rollback`,version:o,onClose:()=>i.value=!1})]})}
function $({detail:{version:e,overwritten:t}}){let n=u(!1)
;return t?.changes.length?s(L,{kind:`warning`,children:[s(`div`,{class:`admin-rows`,children:[s(`p`,{children:A(`restore.overwritten`,{version:e,versions:t.versions.map(e=>e.version).join(`, `),count:t.versions.length})}),s(G,{changes:t.changes,count:t.change_count}),s(l,{small:!0,onClick:()=>n.value=!0,children:A(`restore.reapply`)})]}),n.value&&s(Y,{kind:`reapply`,version:e,onClose:()=>n.value=!1})]}):null}
export{X as a,ct as c,Q as i,at as l,rn as n,J as o,nn as r,q as s,$ as t,G as u};