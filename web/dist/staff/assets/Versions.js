import{$r as e,$t as t,C as n,Cn as r,Dr as i,En as a,Ft as o,Ht as s,Rt as c,Tt as l,Ur as u,Wt as d,Xn as f,en as p,ft as ee,ii as m,ir as te,kr as h,pt as g,ri as _,vr as ne,vt as v,yt as y,zt as re}from"./shared.js";import{A as b,D as ie,H as x,I as ae,T as S,W as C,_ as w,a as T,c as oe,f as E,g as D,i as O,it as k,k as se,lt as A,n as ce,rt as j,u as M,x as N}from"./words.js";import{a as P,n as le,s as ue,t as F}from"./Link.js";import{t as I}from"./Loaded.js";import{t as L}from"./Notice.js";import{t as R}from"./Sheet.js";import{t as de}from"./Fold.js";import{t as z}from"./Consequences.js";import{n as et,t as tt}from"./Copy.js";var B=400
,V={same:` `,added:`+`,removed:`-`}
,nt=({hunks:e})=>e.flatMap(({old_start:e,new_start:t,lines:n})=>{let r=e=>n.filter(({kind:t})=>t!==e).length
;return[`@@ -${e},${r(`added`)} +${t},${r(`removed`)} @@`,...n.map(({kind:e,text:t})=>V[e]+t)]}).join(`
`)
;function H({diff:e}){let t=e.hunks.flatMap(({old_start:e,new_start:t,lines:n})=>{let[r,i]=[e,t]
;return n.map(({kind:e,text:t},n)=>{let a=e===`removed`?r:i
;return e!==`added`&&(r+=1),e!==`removed`&&(i+=1),{kind:e,text:t,number:a,isFirst:n===0}})})
;return t.length===0?null:a(de,{title:A(`change.showText`),reveal:ae.value,children:a(`figure`,{class:`admin-diff`,tabIndex:0,dir:`ltr`,"aria-label":A(`change.diff`),children:[t.slice(0,B).map(({kind:e,text:t,number:n,isFirst:r},i)=>a(`div`,{class:`${e} ${r?`first`:``}`,children:[a(`span`,{"aria-hidden":`true`,children:n}),a(`span`,{children:V[e]}),a(`code`,{children:t})]},i)),(e.truncated||t.length>B)&&a(`figcaption`,{children:A(`change.truncated`)})]})})}
var U=50
;function W({section:e,path:t,from:n,to:r,only:i}){let a=C(N(e),t)
,o={label:M(e,t),from:E(a,n),to:E(a,r)}
;if(i===`fact`||x(a)&&o.from===o.to)return A(`words.replaced`,o);if(r===void 0&&a.default===void 0)return A(`words.removed`,o);if(i===`new`||n===void 0&&a.default===void 0)return A(`words.set`,o);let s=!x(a)&&[`text`,`localized`].includes(a[`x-kind`]??``)
;return A(s?`words.changedText`:`words.changed`,o)}
function rt({section:e,name:t,key:n,kind:r,from:i,to:a,secret:o}){let s=O({section:e,name:t})
;if(!n)return A(`words.entry.${r}`,{entry:s});let c=o||e===`flow`?`fact`:void 0
;return`${s} · ${W({section:e,path:n.split(`.`),from:i,to:a,only:c})}`}
function G({changes:e,count:t=e.length}){return a(`ul`,{class:`admin-words`,children:[e.slice(0,U).map((e,t)=>a(`li`,{children:rt(e)},t)),t>U&&a(`li`,{children:A(`words.more`,{count:t-U})})]})}
var it=400
;function at(){let e=P()
,t=(e.applied.value?.outcome.version??-1)>=w.value&&!n.value.page
,r=e.entries.value.length>0
;return!r&&!t&&!e.lostSecrets.value?null:a(`aside`,{class:`admin-change`,id:`change`,"aria-label":A(`change.title`),children:[e.lostSecrets.value&&a(L,{kind:`warning`,children:A(`change.lostSecrets`)}),a(r?ot:st,{draft:e})]})}
function ot({draft:e}){let t=e.entries.value
,{outcome:n,entries:r}=e.check.value??{}
,i=e.intervening.value
,o=u(!1)
,c=o.value||e.hasConflicts.value
;return a(m,{children:[a(`div`,{class:`details ${c?`open`:``}`,tabIndex:0,role:`group`,"aria-label":A(`change.title`),children:[c&&a(`h2`,{children:A(`change.title`)}),n&&a(z,{outcome:{...n,errors:e.errors.value},entries:r}),c&&t.map(e=>a(lt,{entry:e},`${e.section} ${e.name}`)),i&&a(L,{children:[a(`p`,{role:`status`,children:A(`change.intervening`,{version:i.version})}),c&&a(G,{changes:i.changes})]}),c&&n&&a(H,{diff:n.diff}),S.value?a(L,{children:A(`readOnly`)}):c&&a(K,{note:e.note})]}),a(en,{draft:e,children:a(l,{bare:!0,icon:c?s:p,"aria-expanded":c,onClick:()=>o.value=!o.value,children:a(`b`,{children:A(`change.pending`,{count:t.length})})})})]})}
function st({draft:t}){let n=t.applied.value
,r=e(null)
;if(_(()=>{document.activeElement===document.body&&r.current?.focus()
},[n]),!n)return null;let{version:i,applied:s}=n.outcome
;return a(`div`,{class:`row wrap`,children:[a(`p`,{class:`row`,role:`status`,tabIndex:-1,ref:r,children:[a(o,{}),A(s?`change.applied`:`change.same`,{version:i})]}),a(F,{to:{page:`versions`,version:String(i)},children:A(`change.review`)})]})}
function ct(){let e=P()
,t=e.applied.value
;return t?.keys.length?a(y,{title:A(`key.title`),onClose:()=>e.applied.value={...t,keys:[]},children:[a(`p`,{children:A(`key.once`)}),t.keys.map(({name:e,key:t})=>a(`div`,{class:`labelled`,children:[a(`b`,{children:e}),a(et,{text:t,label:e})]},e))]}):null}
function lt({entry:e}){let t=P()
,{section:n,name:r,base:i,values:o,conflicts:s}=e
,c=O(e)
,u=e=>n===`flow`?A(`words.steps`):W({section:n,path:e,from:k(i,e),to:k(o,e),only:i?void 0:`new`})
;return a(`div`,{class:`entry`,children:[a(`div`,{class:`row`,children:[a(`h3`,{class:`grow`,children:a(F,{to:r?{section:n,name:r}:{section:n},children:A(`words.entry.${o?i?`changed`:`added`:`removed`}`,{entry:c})})}),a(l,{bare:!0,small:!0,icon:re,iconLabel:A(`change.undo`,{entry:c}),onClick:()=>t.revert(e,[])})]}),a(`ul`,{class:`admin-words`,children:ue(e).slice(0,n===`flow`?1:void 0).filter(e=>!oe(n,e)).map(e=>a(`li`,{children:u(e)},j(e)))}),s.map(t=>a(ut,{entry:e,path:t},j(t)))]})}
function ut({entry:e,path:t}){let n=P()
,{section:r,base:i,values:o}=e
,s=t.length>0&&r!==`flow`
,c=C(N(r),t)
,u=(e,n)=>s?`${A(e)}: ${E(c,k(n,t))}`:A(e)
,d=s?M(r,t):O(e)
;return a(L,{kind:`error`,children:[a(`p`,{children:A(i?`conflict.changed`:`conflict.deleted`,{label:d})}),r===`flow`&&i&&a(`textarea`,{class:`field`,readOnly:!0,rows:6,"aria-label":A(`conflict.theirText`),value:String(i.toml)}),a(`div`,{class:`choices-of-conflict`,children:[a(l,{small:!0,onClick:()=>n.keep(e,t),children:u(`conflict.mine`,o)}),a(l,{small:!0,onClick:()=>n.revert(e,t),children:u(`conflict.theirs`,i)})]})]})}
function dt(e){let{outcome:t,problem:n}=e.check.value??{}
;if(e.applying.value!==`no`)return{Icon:c,text:A(`change.${e.applying.value}`)};if(!e.isChecked.value)return{Icon:c,text:A(`change.checking`)};if(n)return{Icon:r,text:T(n.details)};if(e.hasConflicts.value)return{Icon:r,text:A(`change.conflicts`)};let i=e.errors.value.length
,a=t?t.warnings.length+t.retention.length+Number(t.removes_own_access):0
;return i>0?{Icon:r,text:A(`change.errors`,{count:i})}:t?.errors.length?{Icon:d,text:A(`change.incomplete`),isIncomplete:!0}:{Icon:o,text:a>0?A(`change.warnings`,{count:a}):A(`change.valid`),isValid:!0}}
function en({draft:e,children:t}){let{Icon:n,text:r,isValid:i,isIncomplete:o}=dt(e)
,s=u(!1)
,c=e.check.value?.outcome?.diff
,d=e.applyProblem.value
;return a(`form`,{onSubmit:t=>{t.preventDefault(),o&&(e.showsMissing.value=!0),i&&!S.value&&e.apply()
},children:[t,a(`p`,{class:`verdict soft`,role:`status`,children:[a(n,{size:`small`}),r]}),a(v,{text:d?T(d.details):``}),a(`div`,{class:`row wrap`,children:[S.value?c&&i&&a(tt,{text:nt(c),label:A(`change.diff`)}):a(l,{type:`submit`,primary:!0,disabled:!i&&!o,children:A(`change.apply`)}),a(l,{disabled:e.applying.value!==`no`,onClick:()=>{s.value&&e.discard(),s.value=!0
},onBlur:()=>s.value=!1,children:A(s.value?`change.discardAll`:`change.discard`)})]})]})}
function K({note:e}){return ie.value<3?null:a(`label`,{class:`labelled`,children:[a(`span`,{class:`soft small-text`,children:A(`change.note`)}),a(`input`,{class:`field`,dir:`auto`,maxLength:it,value:e.value,onInput:({currentTarget:t})=>e.value=t.value})]})}
function q(){let e=u([])
;return{cursors:e,cursor:e.value.at(-1)}}
function J({pages:{cursors:e},next:t}){return!t&&e.value.length===0?null:a(`div`,{class:`row`,children:[a(l,{small:!0,"aria-disabled":e.value.length===0,onClick:()=>e.value=e.value.slice(0,-1),children:A(`list.previous`)}),a(`span`,{class:`soft`,role:`status`,children:A(`list.page`,{page:e.value.length+1})}),a(l,{small:!0,"aria-disabled":!t,onClick:()=>{t&&t!==e.value.at(-1)&&(e.value=[...e.value,t])
},children:A(`list.next`)})]})}
function Y({kind:e,version:t,onClose:n}){let r=u(t).peek()
,i=`POST /v1/admin/config/${e}`
,o=w.value
,s={header:{"If-Match":String(o)},timeoutMs:D}
,c=g(()=>b(f(i,{...s,query:{dry_run:!0},body:{version:r}})),String(o))
,l=u(``)
,{busy:d,error:p,run:h}=ee(T)
,_=c.data.value
,v=async()=>{let e={...s.header,"Idempotency-Key":ne()}
,t={version:r,note:l.value.trim()||void 0}
,a=await b(te(i,{...s,header:e,body:t}))
;se(a.version),n(),le({page:`versions`,version:String(a.version)})
}
;return a(y,{title:A(`restore.${e}`,{version:r}),action:S.value?void 0:A(`change.apply`),disabled:d.value||!_||_.errors.length>0||_.version===o,error:p.value,onSubmit:()=>void h(v),onClose:n,children:[e===`rollback`&&a(`p`,{class:`soft`,children:A(`restore.explain`)}),a(I,{resource:c,children:e=>a(m,{children:[e.version===o&&!e.errors.length&&a(`p`,{children:A(`change.same`,{version:o})}),a(G,{changes:e.changes,count:e.change_count}),a(H,{diff:e.diff}),a(z,{outcome:e})]})}),S.value?a(L,{children:A(`readOnly`)}):a(K,{note:l})]})}
var X=e=>f(`GET /v1/admin/config/versions/{version}`,{path:{version:e},timeoutMs:D})
,tn=[`seed`,`apply`,`console`,`import`,`rollback`,`reapply`]
;function Z(e){let t=tn.find(t=>t===e)
;return t?A(`source.${t}`):e}
var Q=(e=``)=>e.replace(/^agent:/,``).replace(/^key:/,`${ce(`key`)} `)
;function nn(){let e=q()
,{cursor:t}=e
,n=g(()=>f(`GET /v1/admin/config/versions`,{query:{cursor:t}}),t??``,w.value)
;return a(R,{title:A(`page.versions`),children:[a(I,{resource:n,children:({versions:e})=>a(`table`,{class:`admin-table`,children:[a(`thead`,{children:a(`tr`,{children:[`version`,`time`,`author`,`source`,`note`].map(e=>a(`th`,{children:A(`versions.${e}`)},e))})}),a(`tbody`,{children:e.map(({version:e,time:t,author:n,source:r,note:o})=>a(`tr`,{children:[a(`td`,{children:[a(F,{to:{page:`versions`,version:String(e)},children:A(`versions.number`,{version:e})}),` `,e===w.value&&a(`span`,{class:`chip`,children:A(`versions.active`)})]}),a(`td`,{children:t&&i(t)}),a(`td`,{children:Q(n)}),a(`td`,{children:Z(r)}),a(`td`,{dir:`auto`,children:o})]},e))})]})}),a(J,{pages:e,next:n.data.value?.cursor})]})}
function rn({version:e}){let n=g(()=>X(e),String(e))
,r=u(!1)
,i=e===w.value
,o=i?e-1:e
,s=n.data.value&&o>0&&a(l,{small:!0,icon:t,onClick:()=>r.value=!0,children:A(`restore.rollback`,{version:o})})
;return a(R,{title:A(`versions.number`,{version:e}),parent:a(F,{to:{page:`versions`},children:A(`page.versions`)}),actions:s,children:[a(I,{resource:n,children:e=>a(m,{children:[a(`p`,{class:`soft`,children:[i&&A(`versions.active`),e.time&&h(e.time),Q(e.author),Z(e.source)].filter(Boolean).join(` · `)}),e.note&&a(`p`,{dir:`auto`,children:e.note}),a($,{detail:e}),a(G,{changes:e.changes,count:e.change_count}),a(H,{diff:e.diff})]})}),r.value&&a(Y,{kind:`rollback`,version:o,onClose:()=>r.value=!1})]})}
function $({detail:{version:e,overwritten:t}}){let n=u(!1)
;return t?.changes.length?a(L,{kind:`warning`,children:[a(`div`,{class:`admin-rows`,children:[a(`p`,{children:A(`restore.overwritten`,{version:e,versions:t.versions.map(e=>e.version).join(`, `),count:t.versions.length})}),a(G,{changes:t.changes,count:t.change_count}),a(l,{small:!0,onClick:()=>n.value=!0,children:A(`restore.reapply`)})]}),n.value&&a(Y,{kind:`reapply`,version:e,onClose:()=>n.value=!1})]}):null}
export{X as a,ct as c,Q as i,at as l,rn as n,J as o,nn as r,q as s,$ as t,G as u};