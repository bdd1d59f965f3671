import{$t as e,C as t,Cn as n,En as r,Ft as i,Ht as a,Jn as o,Nr as s,Rt as c,Sr as l,Tt as u,Wt as d,ci as f,en as p,ft as ee,jr as m,nr as te,pt as h,qr as g,ri as ne,si as _,vt as v,yt as y,zt as re}from"./shared.js";import{A as ie,E as b,G as x,L as ae,S,U as C,_ as w,a as T,at as E,c as oe,f as D,g as O,i as k,it as A,j,n as se,u as M,ut as N}from"./words.js";import{a as P,n as ce,s as le,t as F}from"./Link.js";import{t as I}from"./Loaded.js";import{t as L}from"./Notice.js";import{t as R}from"./Sheet.js";import{t as ue}from"./Fold.js";import{t as z}from"./Consequences.js";import{c as de}from"./Prose.js";import{n as et,t as tt}from"./Copy.js";var B=400
,V={same:` `,added:`+`,removed:`-`}
,nt=({hunks:e})=>e.flatMap(({old_start:e,new_start:t,lines:n})=>{let r=e=>n.filter(({kind:t})=>t!==e).length
;return[`@@ -${e},${r(`added`)} +${t},${r(`removed`)} @@`,...n.map(({kind:e,text:t})=>V[e]+t)]}).join(`
`)
;function H({diff:e}){let t=e.hunks.flatMap(({old_start:e,new_start:t,lines:n})=>{let[r,i]=[e,t]
;return n.map(({kind:e,text:t},n)=>{let a=e===`removed`?r:i
;return e!==`added`&&(r+=1),e!==`removed`&&(i+=1),{kind:e,text:t,number:a,isFirst:n===0}})})
;return t.length===0?null:r(ue,{title:N(`change.showText`),reveal:ae.value,children:r(`figure`,{class:`admin-diff`,tabIndex:0,dir:`ltr`,"aria-label":N(`change.diff`),children:[t.slice(0,B).map(({kind:e,text:t,number:n,isFirst:i},a)=>r(`div`,{class:`${e} ${i?`first`:``}`,children:[r(`span`,{"aria-hidden":`true`,children:n}),r(`span`,{children:V[e]}),r(`code`,{children:t})]},a)),(e.truncated||t.length>B)&&r(`figcaption`,{children:N(`change.truncated`)})]})})}
var U=50
;function W({section:e,path:t,from:n,to:r,only:i}){let a=x(S(e),t)
,o={label:M(e,t),from:D(a,n),to:D(a,r)}
;if(i===`fact`||C(a)&&o.from===o.to)return N(`words.replaced`,o);if(r===void 0&&a.default===void 0)return N(`words.removed`,o);if(i===`new`||n===void 0&&a.default===void 0)return N(`words.set`,o);let s=!C(a)&&[`text`,`localized`].includes(a[`x-kind`]??``)
;return N(s?`words.changedText`:`words.changed`,o)}
function rt({section:e,name:t,key:n,kind:r,from:i,to:a,secret:o}){let s=k({section:e,name:t})
;if(!n)return N(`words.entry.${r}`,{entry:s});let c=o||e===`flow`?`fact`:void 0
;return`${s} · ${W({section:e,path:n.split(`.`),from:i,to:a,only:c})}`}
function G({changes:e,count:t=e.length}){return r(`ul`,{class:`admin-words`,children:[e.slice(0,U).map((e,t)=>r(`li`,{children:rt(e)},t)),t>U&&r(`li`,{children:N(`words.more`,{count:t-U})})]})}
var it=400
;function at(){let e=P()
,n=(e.applied.value?.outcome.version??-1)>=w.value&&!t.value.page
,i=e.entries.value.length>0
;return!i&&!n&&!e.lostSecrets.value?null:r(`aside`,{class:`admin-change`,id:`change`,"aria-label":N(`change.title`),children:[e.lostSecrets.value&&r(L,{kind:`warning`,children:N(`change.lostSecrets`)}),r(i?ot:st,{draft:e})]})}
function ot({draft:e}){let t=e.entries.value
,{outcome:n,entries:i}=e.check.value??{}
,o=e.intervening.value
,s=g(!1)
,c=s.value||e.hasConflicts.value
;return r(f,{children:[r(`div`,{class:`details ${c?`open`:``}`,tabIndex:0,role:`group`,"aria-label":N(`change.title`),children:[c&&r(`h2`,{children:N(`change.title`)}),n&&r(z,{outcome:{...n,errors:e.errors.value},entries:i}),c&&t.map(e=>r(lt,{entry:e},`${e.section} ${e.name}`)),o&&r(L,{children:[r(`p`,{role:`status`,children:N(`change.intervening`,{version:o.version})}),c&&r(G,{changes:o.changes})]}),c&&n&&r(H,{diff:n.diff}),b.value?r(L,{children:N(`readOnly`)}):c&&r(K,{note:e.note})]}),r(en,{draft:e,children:r(u,{bare:!0,icon:c?a:p,"aria-expanded":c,onClick:()=>s.value=!s.value,children:r(`b`,{children:N(`change.pending`,{count:t.length})})})})]})}
function st({draft:e}){let t=e.applied.value
,n=ne(null)
;if(_(()=>{document.activeElement===document.body&&n.current?.focus()
},[t]),!t)return null;let{version:a,applied:o}=t.outcome
;return r(`div`,{class:`row wrap`,children:[r(`p`,{class:`row`,role:`status`,tabIndex:-1,ref:n,children:[r(i,{}),N(o?`change.applied`:`change.same`,{version:a})]}),r(F,{to:{page:`versions`,version:String(a)},children:N(`change.review`)})]})}
function ct(){let e=P()
,t=e.applied.value
;return t?.keys.length?r(y,{title:N(`key.title`),onClose:()=>e.applied.value={...t,keys:[]},children:[r(`p`,{children:N(`key.once`)}),t.keys.map(({name:e,key:t})=>r(`div`,{class:`labelled`,children:[r(`b`,{children:e}),r(et,{text:t,label:e})]},e))]}):null}
function lt({entry:e}){let t=P()
,{section:n,name:i,base:a,values:o,conflicts:s}=e
,c=k(e)
,l=e=>n===`flow`?N(`words.steps`):W({section:n,path:e,from:E(a,e),to:E(o,e),only:a?void 0:`new`})
;return r(`div`,{class:`entry`,children:[r(`div`,{class:`row`,children:[r(`h3`,{class:`grow`,children:r(F,{to:i?{section:n,name:i}:{section:n},children:N(`words.entry.${o?a?`changed`:`added`:`removed`}`,{entry:c})})}),r(u,{bare:!0,small:!0,icon:re,iconLabel:N(`change.undo`,{entry:c}),onClick:()=>t.revert(e,[])})]}),r(`ul`,{class:`admin-words`,children:le(e).slice(0,n===`flow`?1:void 0).filter(e=>!oe(n,e)).map(e=>r(`li`,{children:l(e)},A(e)))}),s.map(t=>r(ut,{entry:e,path:t},A(t)))]})}
function ut({entry:e,path:t}){let n=P()
,{section:i,base:a,values:o}=e
,s=t.length>0&&i!==`flow`
,c=x(S(i),t)
,l=(e,n)=>s?`${N(e)}: ${D(c,E(n,t))}`:N(e)
,d=s?M(i,t):k(e)
;return r(L,{kind:`error`,children:[r(`p`,{children:N(a?`conflict.changed`:`conflict.deleted`,{label:d})}),i===`flow`&&a&&r(`textarea`,{class:`field`,readOnly:!0,rows:6,"aria-label":N(`conflict.theirText`),value:String(a.toml)}),r(`div`,{class:`choices-of-conflict`,children:[r(u,{small:!0,onClick:()=>n.keep(e,t),children:l(`conflict.mine`,o)}),r(u,{small:!0,onClick:()=>n.revert(e,t),children:l(`conflict.theirs`,a)})]})]})}
function dt(e){let{outcome:t,problem:r}=e.check.value??{}
;if(e.applying.value!==`no`)return{Icon:c,text:N(`change.${e.applying.value}`)};if(!e.isChecked.value)return{Icon:c,text:N(`change.checking`)};if(r)return{Icon:n,text:T(r.details)};if(e.hasConflicts.value)return{Icon:n,text:N(`change.conflicts`)};let a=e.errors.value.length
,o=t?de(t.warnings).length+t.retention.length+Number(t.removes_own_access):0
;return a>0?{Icon:n,text:N(`change.errors`,{count:a})}:t?.errors.length?{Icon:d,text:N(`change.incomplete`),isIncomplete:!0}:{Icon:i,text:o>0?N(`change.warnings`,{count:o}):N(`change.valid`),isValid:!0}}
function en({draft:e,children:t}){let{Icon:n,text:i,isValid:a,isIncomplete:o}=dt(e)
,s=g(!1)
,c=e.check.value?.outcome?.diff
,l=e.applyProblem.value
;return r(`form`,{onSubmit:t=>{t.preventDefault(),o&&(e.showsMissing.value=!0),a&&!b.value&&e.apply()
},children:[t,r(`p`,{class:`verdict soft`,role:`status`,children:[r(n,{size:`small`}),i]}),r(v,{text:l?T(l.details):``}),r(`div`,{class:`row wrap`,children:[b.value?c&&a&&r(tt,{text:nt(c),label:N(`change.diff`)}):r(u,{type:`submit`,primary:!0,disabled:!a&&!o,children:N(`change.apply`)}),r(u,{disabled:e.applying.value!==`no`,onClick:()=>{s.value&&e.discard(),s.value=!0
},onBlur:()=>s.value=!1,children:N(s.value?`change.discardAll`:`change.discard`)})]})]})}
function K({note:e}){return r(`label`,{class:`labelled`,children:[r(`span`,{class:`soft small-text`,children:N(`change.note`)}),r(`input`,{class:`field`,dir:`auto`,maxLength:it,value:e.value,onInput:({currentTarget:t})=>e.value=t.value})]})}
function q(){let e=g([])
;return{cursors:e,cursor:e.value.at(-1)}}
function J({pages:{cursors:e},next:t}){return!t&&e.value.length===0?null:r(`div`,{class:`row`,children:[r(u,{small:!0,"aria-disabled":e.value.length===0,onClick:()=>e.value=e.value.slice(0,-1),children:N(`list.previous`)}),r(`span`,{class:`soft`,role:`status`,children:N(`list.page`,{page:e.value.length+1})}),r(u,{small:!0,"aria-disabled":!t,onClick:()=>{t&&t!==e.value.at(-1)&&(e.value=[...e.value,t])
},children:N(`list.next`)})]})}
function Y({kind:e,version:t,onClose:n}){let i=g(t).peek()
,a=`POST /v1/admin/config/${e}`
,s=w.value
,c={header:{"If-Match":String(s)},timeoutMs:O}
,u=h(()=>j(o(a,{...c,query:{dry_run:!0},body:{version:i}})),String(s))
,d=g(``)
,{busy:p,error:m,run:ne}=ee(T)
,_=u.data.value
,v=async()=>{let e={...c.header,"Idempotency-Key":l()}
,t={version:i,note:d.value.trim()||void 0}
,r=await j(te(a,{...c,header:e,body:t}))
;ie(r.version),n(),ce({page:`versions`,version:String(r.version)})
}
;return r(y,{title:N(`restore.${e}`,{version:i}),action:b.value?void 0:N(`change.apply`),disabled:p.value||!_||_.errors.length>0||_.version===s,error:m.value,onSubmit:()=>void ne(v),onClose:n,children:[e!==`reapply`&&r(`p`,{class:`soft`,children:N(`restore.explain.${e}`)}),r(I,{resource:u,children:e=>r(f,{children:[e.version===s&&!e.errors.length&&r(`p`,{children:N(`change.same`,{version:s})}),r(G,{changes:e.changes,count:e.change_count}),r(H,{diff:e.diff}),r(z,{outcome:e})]})}),b.value?r(L,{children:N(`readOnly`)}):r(K,{note:d})]})}
var X=e=>o(`GET /v1/admin/config/versions/{version}`,{path:{version:e},timeoutMs:O})
,tn=[`seed`,`apply`,`console`,`import`,`rollback`,`reapply`,`upgrade`]
;function Z(e){let t=tn.find(t=>t===e)
;return t?N(`source.${t}`):e}
var Q=(e=``)=>e.replace(/^agent:/,``).replace(/^key:/,`${se(`key`)} `)
;function nn(){let e=q()
,{cursor:t}=e
,n=h(()=>o(`GET /v1/admin/config/versions`,{query:{cursor:t}}),t??``,w.value)
;return r(R,{title:N(`page.versions`),children:[r(I,{resource:n,children:({versions:e})=>r(`table`,{class:`admin-table`,children:[r(`thead`,{children:r(`tr`,{children:[`version`,`time`,`author`,`source`,`note`].map(e=>r(`th`,{children:N(`versions.${e}`)},e))})}),r(`tbody`,{children:e.map(({version:e,time:t,author:n,source:i,note:a})=>r(`tr`,{children:[r(`td`,{children:[r(F,{to:{page:`versions`,version:String(e)},children:N(`versions.number`,{version:e})}),` `,e===w.value&&r(`span`,{class:`chip`,children:N(`versions.active`)})]}),r(`td`,{children:t&&m(t)}),r(`td`,{children:Q(n)}),r(`td`,{children:Z(i)}),r(`td`,{dir:`auto`,children:a})]},e))})]})}),r(J,{pages:e,next:n.data.value?.cursor})]})}
function rn({version:t}){let n=h(()=>X(t),String(t))
,i=g(null)
,a=t===w.value
,o=a?t-1:t
,c=n.data.value&&o>0&&r(f,{children:[!a&&t>1&&r(u,{small:!0,onClick:()=>i.value=`undo`,children:N(`restore.undo`,{version:t})}),r(u,{small:!0,icon:e,onClick:()=>i.value=`rollback`,children:N(`restore.rollback`,{version:o})})]})
;return r(R,{title:N(`versions.number`,{version:t}),parent:r(F,{to:{page:`versions`},children:N(`page.versions`)}),actions:c,children:[r(I,{resource:n,children:e=>r(f,{children:[r(`p`,{class:`soft`,children:[a&&N(`versions.active`),e.time&&s(e.time),Q(e.author),Z(e.source)].filter(Boolean).join(` · `)}),e.note&&r(`p`,{dir:`auto`,children:e.note}),r($,{detail:e}),r(G,{changes:e.changes,count:e.change_count}),r(H,{diff:e.diff})]})}),i.value&&r(Y,{kind:i.value,version:i.value===`undo`?t:o,onClose:()=>i.value=null})]})}
function $({detail:{version:e,overwritten:t}}){let n=g(!1)
;return t?.changes.length?r(L,{kind:`warning`,children:[r(`div`,{class:`admin-rows`,children:[r(`p`,{children:N(`restore.overwritten`,{version:e,versions:t.versions.map(e=>e.version).join(`, `),count:t.versions.length})}),r(G,{changes:t.changes,count:t.change_count}),r(u,{small:!0,onClick:()=>n.value=!0,children:N(`restore.reapply`)})]}),n.value&&r(Y,{kind:`reapply`,version:e,onClose:()=>n.value=!1})]}):null}
export{X as a,ct as c,Q as i,at as l,rn as n,J as o,nn as r,q as s,$ as t,G as u};