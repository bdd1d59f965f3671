import{$t as e,C as t,Cn as n,En as r,Ft as i,Ht as a,Ir as o,Pr as s,Rt as c,Tr as l,Tt as u,Wt as d,Xr as f,Zn as p,ar as ee,di as m,en as te,ft as ne,oi as h,pt as g,ui as _,vt as v,yt as y,zt as re}from"./shared.js";import{A as b,D as ie,H as x,I as ae,T as S,W as C,_ as w,a as T,c as oe,f as E,g as D,i as O,it as k,k as se,lt as A,n as ce,rt as j,u as M,x as N}from"./words.js";import{a as P,n as le,s as ue,t as F}from"./Link.js";import{t as I}from"./Loaded.js";import{t as L}from"./Notice.js";import{t as R}from"./Sheet.js";import{t as de}from"./Fold.js";import{t as z}from"./Consequences.js";import{c as et}from"./Prose.js";import{n as tt,t as nt}from"./Copy.js";var B=400
,V={same:` `,added:`+`,removed:`-`}
,rt=({hunks:e})=>e.flatMap(({old_start:e,new_start:t,lines:n})=>{let r=e=>n.filter(({kind:t})=>t!==e).length
;return[`@@ -${e},${r(`added`)} +${t},${r(`removed`)} @@`,...n.map(({kind:e,text:t})=>V[e]+t)]}).join(`
`)
;function H({diff:e}){let t=e.hunks.flatMap(({old_start:e,new_start:t,lines:n})=>{let[r,i]=[e,t]
;return n.map(({kind:e,text:t},n)=>{let a=e===`removed`?r:i
;return e!==`added`&&(r+=1),e!==`removed`&&(i+=1),{kind:e,text:t,number:a,isFirst:n===0}})})
;return t.length===0?null:r(de,{title:A(`change.showText`),reveal:ae.value,children:r(`figure`,{class:`admin-diff`,tabIndex:0,dir:`ltr`,"aria-label":A(`change.diff`),children:[t.slice(0,B).map(({kind:e,text:t,number:n,isFirst:i},a)=>r(`div`,{class:`${e} ${i?`first`:``}`,children:[r(`span`,{"aria-hidden":`true`,children:n}),r(`span`,{children:V[e]}),r(`code`,{children:t})]},a)),(e.truncated||t.length>B)&&r(`figcaption`,{children:A(`change.truncated`)})]})})}
var U=50
;function W({section:e,path:t,from:n,to:r,only:i}){let a=C(N(e),t)
,o={label:M(e,t),from:E(a,n),to:E(a,r)}
;if(i===`fact`||x(a)&&o.from===o.to)return A(`words.replaced`,o);if(r===void 0&&a.default===void 0)return A(`words.removed`,o);if(i===`new`||n===void 0&&a.default===void 0)return A(`words.set`,o);let s=!x(a)&&[`text`,`localized`].includes(a[`x-kind`]??``)
;return A(s?`words.changedText`:`words.changed`,o)}
function it({section:e,name:t,key:n,kind:r,from:i,to:a,secret:o}){let s=O({section:e,name:t})
;if(!n)return A(`words.entry.${r}`,{entry:s});let c=o||e===`flow`?`fact`:void 0
;return`${s} · ${W({section:e,path:n.split(`.`),from:i,to:a,only:c})}`}
function G({changes:e,count:t=e.length}){return r(`ul`,{class:`admin-words`,children:[e.slice(0,U).map((e,t)=>r(`li`,{children:it(e)},t)),t>U&&r(`li`,{children:A(`words.more`,{count:t-U})})]})}
var at=400
;function ot(){let e=P()
,n=(e.applied.value?.outcome.version??-1)>=w.value&&!t.value.page
,i=e.entries.value.length>0
;return!i&&!n&&!e.lostSecrets.value?null:r(`aside`,{class:`admin-change`,id:`change`,"aria-label":A(`change.title`),children:[e.lostSecrets.value&&r(L,{kind:`warning`,children:A(`change.lostSecrets`)}),r(i?st:ct,{draft:e})]})}
function st({draft:e}){let t=e.entries.value
,{outcome:n,entries:i}=e.check.value??{}
,o=e.intervening.value
,s=f(!1)
,c=s.value||e.hasConflicts.value
;return r(m,{children:[r(`div`,{class:`details ${c?`open`:``}`,tabIndex:0,role:`group`,"aria-label":A(`change.title`),children:[c&&r(`h2`,{children:A(`change.title`)}),n&&r(z,{outcome:{...n,errors:e.errors.value},entries:i}),c&&t.map(e=>r(ut,{entry:e},`${e.section} ${e.name}`)),o&&r(L,{children:[r(`p`,{role:`status`,children:A(`change.intervening`,{version:o.version})}),c&&r(G,{changes:o.changes})]}),c&&n&&r(H,{diff:n.diff}),S.value?r(L,{children:A(`readOnly`)}):c&&r(K,{note:e.note})]}),r(tn,{draft:e,children:r(u,{bare:!0,icon:c?a:te,"aria-expanded":c,onClick:()=>s.value=!s.value,children:r(`b`,{children:A(`change.pending`,{count:t.length})})})})]})}
function ct({draft:e}){let t=e.applied.value
,n=h(null)
;if(_(()=>{document.activeElement===document.body&&n.current?.focus()
},[t]),!t)return null;let{version:a,applied:o}=t.outcome
;return r(`div`,{class:`row wrap`,children:[r(`p`,{class:`row`,role:`status`,tabIndex:-1,ref:n,children:[r(i,{}),A(o?`change.applied`:`change.same`,{version:a})]}),r(F,{to:{page:`versions`,version:String(a)},children:A(`change.review`)})]})}
function lt(){let e=P()
,t=e.applied.value
;return t?.keys.length?r(y,{title:A(`key.title`),onClose:()=>e.applied.value={...t,keys:[]},children:[r(`p`,{children:A(`key.once`)}),t.keys.map(({name:e,key:t})=>r(`div`,{class:`labelled`,children:[r(`b`,{children:e}),r(tt,{text:t,label:e})]},e))]}):null}
function ut({entry:e}){let t=P()
,{section:n,name:i,base:a,values:o,conflicts:s}=e
,c=O(e)
,l=e=>n===`flow`?A(`words.steps`):W({section:n,path:e,from:k(a,e),to:k(o,e),only:a?void 0:`new`})
;return r(`div`,{class:`entry`,children:[r(`div`,{class:`row`,children:[r(`h3`,{class:`grow`,children:r(F,{to:i?{section:n,name:i}:{section:n},children:A(`words.entry.${o?a?`changed`:`added`:`removed`}`,{entry:c})})}),r(u,{bare:!0,small:!0,icon:re,iconLabel:A(`change.undo`,{entry:c}),onClick:()=>t.revert(e,[])})]}),r(`ul`,{class:`admin-words`,children:ue(e).slice(0,n===`flow`?1:void 0).filter(e=>!oe(n,e)).map(e=>r(`li`,{children:l(e)},j(e)))}),s.map(t=>r(dt,{entry:e,path:t},j(t)))]})}
function dt({entry:e,path:t}){let n=P()
,{section:i,base:a,values:o}=e
,s=t.length>0&&i!==`flow`
,c=C(N(i),t)
,l=(e,n)=>s?`${A(e)}: ${E(c,k(n,t))}`:A(e)
,d=s?M(i,t):O(e)
;return r(L,{kind:`error`,children:[r(`p`,{children:A(a?`conflict.changed`:`conflict.deleted`,{label:d})}),i===`flow`&&a&&r(`textarea`,{class:`field`,readOnly:!0,rows:6,"aria-label":A(`conflict.theirText`),value:String(a.toml)}),r(`div`,{class:`choices-of-conflict`,children:[r(u,{small:!0,onClick:()=>n.keep(e,t),children:l(`conflict.mine`,o)}),r(u,{small:!0,onClick:()=>n.revert(e,t),children:l(`conflict.theirs`,a)})]})]})}
function en(e){let{outcome:t,problem:r}=e.check.value??{}
;if(e.applying.value!==`no`)return{Icon:c,text:A(`change.${e.applying.value}`)};if(!e.isChecked.value)return{Icon:c,text:A(`change.checking`)};if(r)return{Icon:n,text:T(r.details)};if(e.hasConflicts.value)return{Icon:n,text:A(`change.conflicts`)};let a=e.errors.value.length
,o=t?et(t.warnings).length+t.retention.length+Number(t.removes_own_access):0
;return a>0?{Icon:n,text:A(`change.errors`,{count:a})}:t?.errors.length?{Icon:d,text:A(`change.incomplete`),isIncomplete:!0}:{Icon:i,text:o>0?A(`change.warnings`,{count:o}):A(`change.valid`),isValid:!0}}
function tn({draft:e,children:t}){let{Icon:n,text:i,isValid:a,isIncomplete:o}=en(e)
,s=f(!1)
,c=e.check.value?.outcome?.diff
,l=e.applyProblem.value
;return r(`form`,{onSubmit:t=>{t.preventDefault(),o&&(e.showsMissing.value=!0),a&&!S.value&&e.apply()
},children:[t,r(`p`,{class:`verdict soft`,role:`status`,children:[r(n,{size:`small`}),i]}),r(v,{text:l?T(l.details):``}),r(`div`,{class:`row wrap`,children:[S.value?c&&a&&r(nt,{text:rt(c),label:A(`change.diff`)}):r(u,{type:`submit`,primary:!0,disabled:!a&&!o,children:A(`change.apply`)}),r(u,{disabled:e.applying.value!==`no`,onClick:()=>{s.value&&e.discard(),s.value=!0
},onBlur:()=>s.value=!1,children:A(s.value?`change.discardAll`:`change.discard`)})]})]})}
function K({note:e}){return ie.value<3?null:r(`label`,{class:`labelled`,children:[r(`span`,{class:`soft small-text`,children:A(`change.note`)}),r(`input`,{class:`field`,dir:`auto`,maxLength:at,value:e.value,onInput:({currentTarget:t})=>e.value=t.value})]})}
function q(){let e=f([])
;return{cursors:e,cursor:e.value.at(-1)}}
function J({pages:{cursors:e},next:t}){return!t&&e.value.length===0?null:r(`div`,{class:`row`,children:[r(u,{small:!0,"aria-disabled":e.value.length===0,onClick:()=>e.value=e.value.slice(0,-1),children:A(`list.previous`)}),r(`span`,{class:`soft`,role:`status`,children:A(`list.page`,{page:e.value.length+1})}),r(u,{small:!0,"aria-disabled":!t,onClick:()=>{t&&t!==e.value.at(-1)&&(e.value=[...e.value,t])
},children:A(`list.next`)})]})}
function Y({kind:e,version:t,onClose:n}){let i=f(t).peek()
,a=`POST /v1/admin/config/${e}`
,o=w.value
,s={header:{"If-Match":String(o)},timeoutMs:D}
,c=g(()=>b(p(a,{...s,query:{dry_run:!0},body:{version:i}})),String(o))
,u=f(``)
,{busy:d,error:te,run:h}=ne(T)
,_=c.data.value
,v=async()=>{let e={...s.header,"Idempotency-Key":l()}
,t={version:i,note:u.value.trim()||void 0}
,r=await b(ee(a,{...s,header:e,body:t}))
;se(r.version),n(),le({page:`versions`,version:String(r.version)})
}
;return r(y,{title:A(`restore.${e}`,{version:i}),action:S.value?void 0:A(`change.apply`),disabled:d.value||!_||_.errors.length>0||_.version===o,error:te.value,onSubmit:()=>void h(v),onClose:n,children:[e===`rollback`&&r(`p`,{class:`soft`,children:A(`restore.explain`)}),r(I,{resource:c,children:e=>r(m,{children:[e.version===o&&!e.errors.length&&r(`p`,{children:A(`change.same`,{version:o})}),r(G,{changes:e.changes,count:e.change_count}),r(H,{diff:e.diff}),r(z,{outcome:e})]})}),S.value?r(L,{children:A(`readOnly`)}):r(K,{note:u})]})}
var X=e=>p(`GET /v1/admin/config/versions/{version}`,{path:{version:e},timeoutMs:D})
,nn=[`seed`,`apply`,`console`,`import`,`rollback`,`reapply`]
;function Z(e){let t=nn.find(t=>t===e)
;return t?A(`source.${t}`):e}
var Q=(e=``)=>e.replace(/^agent:/,``).replace(/^key:/,`${ce(`key`)} `)
;function rn(){let e=q()
,{cursor:t}=e
,n=g(()=>p(`GET /v1/admin/config/versions`,{query:{cursor:t}}),t??``,w.value)
;return r(R,{title:A(`page.versions`),children:[r(I,{resource:n,children:({versions:e})=>r(`table`,{class:`admin-table`,children:[r(`thead`,{children:r(`tr`,{children:[`version`,`time`,`author`,`source`,`note`].map(e=>r(`th`,{children:A(`versions.${e}`)},e))})}),r(`tbody`,{children:e.map(({version:e,time:t,author:n,source:i,note:a})=>r(`tr`,{children:[r(`td`,{children:[r(F,{to:{page:`versions`,version:String(e)},children:A(`versions.number`,{version:e})}),` `,e===w.value&&r(`span`,{class:`chip`,children:A(`versions.active`)})]}),r(`td`,{children:t&&s(t)}),r(`td`,{children:Q(n)}),r(`td`,{children:Z(i)}),r(`td`,{dir:`auto`,children:a})]},e))})]})}),r(J,{pages:e,next:n.data.value?.cursor})]})}
function an({version:t}){let n=g(()=>X(t),String(t))
,i=f(!1)
,a=t===w.value
,s=a?t-1:t
,c=n.data.value&&s>0&&r(u,{small:!0,icon:e,onClick:()=>i.value=!0,children:A(`restore.rollback`,{version:s})})
;return r(R,{title:A(`versions.number`,{version:t}),parent:r(F,{to:{page:`versions`},children:A(`page.versions`)}),actions:c,children:[r(I,{resource:n,children:e=>r(m,{children:[r(`p`,{class:`soft`,children:[a&&A(`versions.active`),e.time&&o(e.time),Q(e.author),Z(e.source)].filter(Boolean).join(` · `)}),e.note&&r(`p`,{dir:`auto`,children:e.note}),r($,{detail:e}),r(G,{changes:e.changes,count:e.change_count}),r(H,{diff:e.diff})]})}),i.value&&r(Y,{kind:`rollback`,version:s,onClose:()=>i.value=!1})]})}
function $({detail:{version:e,overwritten:t}}){let n=f(!1)
;return t?.changes.length?r(L,{kind:`warning`,children:[r(`div`,{class:`admin-rows`,children:[r(`p`,{children:A(`restore.overwritten`,{version:e,versions:t.versions.map(e=>e.version).join(`, `),count:t.versions.length})}),r(G,{changes:t.changes,count:t.change_count}),r(u,{small:!0,onClick:()=>n.value=!0,children:A(`restore.reapply`)})]}),n.value&&r(Y,{kind:`reapply`,version:e,onClose:()=>n.value=!1})]}):null}
export{X as a,lt as c,Q as i,ot as l,an as n,J as o,rn as r,q as s,$ as t,G as u};