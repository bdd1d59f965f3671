import{Bt as e,Ct as t,Dr as n,Ht as r,It as i,Jn as a,Lt as o,Nt as s,Qt as c,S as l,Tr as u,Vr as d,Zr as f,Zt as ee,_t as p,dt as m,gr as te,gt as h,ni as g,nr as ne,ti as _,ut as re,wn as v,xn as y}from"./shared.js";import{A as b,D as ie,H as x,I as ae,T as S,W as C,_ as w,a as T,c as oe,f as E,g as D,i as O,it as k,k as se,lt as A,n as ce,rt as j,u as M,x as N}from"./words.js";import{a as P,n as le,s as ue,t as F}from"./Link.js";import{t as I}from"./Loaded.js";import{t as L}from"./Notice.js";import{t as R}from"./Sheet.js";import{t as de}from"./Fold.js";import{t as z}from"./Consequences.js";import{n as et,t as tt}from"./Copy.js";var B=400
,V={same:` `,added:`+`,removed:`-`}
,nt=({hunks:e})=>e.flatMap(({old_start:e,new_start:t,lines:n})=>{let r=e=>n.filter(({kind:t})=>t!==e).length
;return[`@@ -${e},${r(`added`)} +${t},${r(`removed`)} @@`,...n.map(({kind:e,text:t})=>V[e]+t)]}).join(`
`)
;function H({diff:e}){let t=e.hunks.flatMap(({old_start:e,new_start:t,lines:n})=>{let[r,i]=[e,t]
;return n.map(({kind:e,text:t},n)=>{let a=e===`removed`?r:i
;return e!==`added`&&(r+=1),e!==`removed`&&(i+=1),{kind:e,text:t,number:a,isFirst:n===0}})})
;return t.length===0?null:v(de,{title:A(`change.showText`),reveal:ae.value,children:v(`figure`,{class:`admin-diff`,tabIndex:0,dir:`ltr`,"aria-label":A(`change.diff`),children:[t.slice(0,B).map(({kind:e,text:t,number:n,isFirst:r},i)=>v(`div`,{class:`${e} ${r?`first`:``}`,children:[v(`span`,{"aria-hidden":`true`,children:n}),v(`span`,{children:V[e]}),v(`code`,{children:t})]},i)),(e.truncated||t.length>B)&&v(`figcaption`,{children:A(`change.truncated`)})]})})}
var U=50
;function W({section:e,path:t,from:n,to:r,only:i}){let a=C(N(e),t)
,o={label:M(e,t),from:E(a,n),to:E(a,r)}
;if(i===`fact`||x(a)&&o.from===o.to)return A(`words.replaced`,o);if(r===void 0&&a.default===void 0)return A(`words.removed`,o);if(i===`new`||n===void 0&&a.default===void 0)return A(`words.set`,o);let s=!x(a)&&[`text`,`localized`].includes(a[`x-kind`]??``)
;return A(s?`words.changedText`:`words.changed`,o)}
function rt({section:e,name:t,key:n,kind:r,from:i,to:a,secret:o}){let s=O({section:e,name:t})
;if(!n)return A(`words.entry.${r}`,{entry:s});let c=o||e===`flow`?`fact`:void 0
;return`${s} · ${W({section:e,path:n.split(`.`),from:i,to:a,only:c})}`}
function G({changes:e,count:t=e.length}){return v(`ul`,{class:`admin-words`,children:[e.slice(0,U).map((e,t)=>v(`li`,{children:rt(e)},t)),t>U&&v(`li`,{children:A(`words.more`,{count:t-U})})]})}
var it=400
;function at(){let e=P()
,t=(e.applied.value?.outcome.version??-1)>=w.value&&!l.value.page
,n=e.entries.value.length>0
;return!n&&!t&&!e.lostSecrets.value?null:v(`aside`,{class:`admin-change`,id:`change`,"aria-label":A(`change.title`),children:[e.lostSecrets.value&&v(L,{kind:`warning`,children:A(`change.lostSecrets`)}),v(n?ot:st,{draft:e})]})}
function ot({draft:n}){let r=n.entries.value
,{outcome:i,entries:a}=n.check.value??{}
,o=n.intervening.value
,s=d(!1)
,l=s.value||n.hasConflicts.value
;return v(g,{children:[v(`div`,{class:`details ${l?`open`:``}`,tabIndex:0,role:`group`,"aria-label":A(`change.title`),children:[l&&v(`h2`,{children:A(`change.title`)}),i&&v(z,{outcome:{...i,errors:n.errors.value},entries:a}),l&&r.map(e=>v(lt,{entry:e},`${e.section} ${e.name}`)),o&&v(L,{children:[v(`p`,{role:`status`,children:A(`change.intervening`,{version:o.version})}),l&&v(G,{changes:o.changes})]}),l&&i&&v(H,{diff:i.diff}),S.value?v(L,{children:A(`readOnly`)}):l&&v(K,{note:n.note})]}),v(en,{draft:n,children:v(t,{bare:!0,icon:l?e:c,"aria-expanded":l,onClick:()=>s.value=!s.value,children:v(`b`,{children:A(`change.pending`,{count:r.length})})})})]})}
function st({draft:e}){let t=e.applied.value
,n=f(null)
;if(_(()=>{document.activeElement===document.body&&n.current?.focus()
},[t]),!t)return null;let{version:r,applied:i}=t.outcome
;return v(`div`,{class:`row wrap`,children:[v(`p`,{class:`row`,role:`status`,tabIndex:-1,ref:n,children:[v(s,{}),A(i?`change.applied`:`change.same`,{version:r})]}),v(F,{to:{page:`versions`,version:String(r)},children:A(`change.review`)})]})}
function ct(){let e=P()
,t=e.applied.value
;return t?.keys.length?v(p,{title:A(`key.title`),onClose:()=>e.applied.value={...t,keys:[]},children:[v(`p`,{children:A(`key.once`)}),t.keys.map(({name:e,key:t})=>v(`div`,{class:`labelled`,children:[v(`b`,{children:e}),v(et,{text:t,label:e})]},e))]}):null}
function lt({entry:e}){let n=P()
,{section:r,name:i,base:a,values:s,conflicts:c}=e
,l=O(e)
,u=e=>r===`flow`?A(`words.steps`):W({section:r,path:e,from:k(a,e),to:k(s,e),only:a?void 0:`new`})
;return v(`div`,{class:`entry`,children:[v(`div`,{class:`row`,children:[v(`h3`,{class:`grow`,children:v(F,{to:i?{section:r,name:i}:{section:r},children:A(`words.entry.${s?a?`changed`:`added`:`removed`}`,{entry:l})})}),v(t,{bare:!0,small:!0,icon:o,iconLabel:A(`change.undo`,{entry:l}),onClick:()=>n.revert(e,[])})]}),v(`ul`,{class:`admin-words`,children:ue(e).slice(0,r===`flow`?1:void 0).filter(e=>!oe(r,e)).map(e=>v(`li`,{children:u(e)},j(e)))}),c.map(t=>v(ut,{entry:e,path:t},j(t)))]})}
function ut({entry:e,path:n}){let r=P()
,{section:i,base:a,values:o}=e
,s=n.length>0&&i!==`flow`
,c=C(N(i),n)
,l=(e,t)=>s?`${A(e)}: ${E(c,k(t,n))}`:A(e)
,u=s?M(i,n):O(e)
;return v(L,{kind:`error`,children:[v(`p`,{children:A(a?`conflict.changed`:`conflict.deleted`,{label:u})}),i===`flow`&&a&&v(`textarea`,{class:`field`,readOnly:!0,rows:6,"aria-label":A(`conflict.theirText`),value:String(a.toml)}),v(`div`,{class:`choices-of-conflict`,children:[v(t,{small:!0,onClick:()=>r.keep(e,n),children:l(`conflict.mine`,o)}),v(t,{small:!0,onClick:()=>r.revert(e,n),children:l(`conflict.theirs`,a)})]})]})}
function dt(e){let{outcome:t,problem:n}=e.check.value??{}
;if(e.applying.value!==`no`)return{Icon:i,text:A(`change.${e.applying.value}`)};if(!e.isChecked.value)return{Icon:i,text:A(`change.checking`)};if(n)return{Icon:y,text:T(n.details)};if(e.hasConflicts.value)return{Icon:y,text:A(`change.conflicts`)};let a=e.errors.value.length
,o=t?t.warnings.length+t.retention.length+Number(t.removes_own_access):0
;return a>0?{Icon:y,text:A(`change.errors`,{count:a})}:t?.errors.length?{Icon:r,text:A(`change.incomplete`),isIncomplete:!0}:{Icon:s,text:o>0?A(`change.warnings`,{count:o}):A(`change.valid`),isValid:!0}}
function en({draft:e,children:n}){let{Icon:r,text:i,isValid:a,isIncomplete:o}=dt(e)
,s=d(!1)
,c=e.check.value?.outcome?.diff
,l=e.applyProblem.value
;return v(`form`,{onSubmit:t=>{t.preventDefault(),o&&(e.showsMissing.value=!0),a&&!S.value&&e.apply()
},children:[n,v(`p`,{class:`verdict soft`,role:`status`,children:[v(r,{size:`small`}),i]}),v(h,{text:l?T(l.details):``}),v(`div`,{class:`row wrap`,children:[S.value?c&&a&&v(tt,{text:nt(c),label:A(`change.diff`)}):v(t,{type:`submit`,primary:!0,disabled:!a&&!o,children:A(`change.apply`)}),v(t,{disabled:e.applying.value!==`no`,onClick:()=>{s.value&&e.discard(),s.value=!0
},onBlur:()=>s.value=!1,children:A(s.value?`change.discardAll`:`change.discard`)})]})]})}
function K({note:e}){return ie.value<3?null:v(`label`,{class:`labelled`,children:[v(`span`,{class:`soft small-text`,children:A(`change.note`)}),v(`input`,{class:`field`,dir:`auto`,maxLength:it,value:e.value,onInput:({currentTarget:t})=>e.value=t.value})]})}
function q(){let e=d([])
;return{cursors:e,cursor:e.value.at(-1)}}
function J({pages:{cursors:e},next:n}){return!n&&e.value.length===0?null:v(`div`,{class:`row`,children:[v(t,{small:!0,"aria-disabled":e.value.length===0,onClick:()=>e.value=e.value.slice(0,-1),children:A(`list.previous`)}),v(`span`,{class:`soft`,role:`status`,children:A(`list.page`,{page:e.value.length+1})}),v(t,{small:!0,"aria-disabled":!n,onClick:()=>{n&&n!==e.value.at(-1)&&(e.value=[...e.value,n])
},children:A(`list.next`)})]})}
function Y({kind:e,version:t,onClose:n}){let r=d(t).peek()
,i=`POST /v1/admin/config/${e}`
,o=w.value
,s={header:{"If-Match":String(o)},timeoutMs:D}
,c=m(()=>b(a(i,{...s,query:{dry_run:!0},body:{version:r}})),String(o))
,l=d(``)
,{busy:u,error:f,run:ee}=re(T)
,h=c.data.value
,_=async()=>{let e={...s.header,"Idempotency-Key":te()}
,t={version:r,note:l.value.trim()||void 0}
,a=await b(ne(i,{...s,header:e,body:t}))
;se(a.version),n(),le({page:`versions`,version:String(a.version)})
}
;return v(p,{title:A(`restore.${e}`,{version:r}),action:S.value?void 0:A(`change.apply`),disabled:u.value||!h||h.errors.length>0||h.version===o,error:f.value,onSubmit:()=>void ee(_),onClose:n,children:[e===`rollback`&&v(`p`,{class:`soft`,children:A(`restore.explain`)}),v(I,{resource:c,children:e=>v(g,{children:[e.version===o&&!e.errors.length&&v(`p`,{children:A(`change.same`,{version:o})}),v(G,{changes:e.changes,count:e.change_count}),v(H,{diff:e.diff}),v(z,{outcome:e})]})}),S.value?v(L,{children:A(`readOnly`)}):v(K,{note:l})]})}
var X=e=>a(`GET /v1/admin/config/versions/{version}`,{path:{version:e},timeoutMs:D})
,tn=[`seed`,`apply`,`console`,`import`,`rollback`,`reapply`]
;function Z(e){let t=tn.find(t=>t===e)
;return t?A(`source.${t}`):e}
var Q=(e=``)=>e.replace(/^agent:/,``).replace(/^key:/,`${ce(`key`)} `)
;function nn(){let e=q()
,{cursor:t}=e
,n=m(()=>a(`GET /v1/admin/config/versions`,{query:{cursor:t}}),t??``,w.value)
;return v(R,{title:A(`page.versions`),children:[v(I,{resource:n,children:({versions:e})=>v(`table`,{class:`admin-table`,children:[v(`thead`,{children:v(`tr`,{children:[`version`,`time`,`author`,`source`,`note`].map(e=>v(`th`,{children:A(`versions.${e}`)},e))})}),v(`tbody`,{children:e.map(({version:e,time:t,author:n,source:r,note:i})=>v(`tr`,{children:[v(`td`,{children:[v(F,{to:{page:`versions`,version:String(e)},children:A(`versions.number`,{version:e})}),` `,e===w.value&&v(`span`,{class:`chip`,children:A(`versions.active`)})]}),v(`td`,{children:t&&u(t)}),v(`td`,{children:Q(n)}),v(`td`,{children:Z(r)}),v(`td`,{dir:`auto`,children:i})]},e))})]})}),v(J,{pages:e,next:n.data.value?.cursor})]})}
function rn({version:e}){let r=m(()=>X(e),String(e))
,i=d(!1)
,a=e===w.value
,o=a?e-1:e
,s=r.data.value&&o>0&&v(t,{small:!0,icon:ee,onClick:()=>i.value=!0,children:A(`restore.rollback`,{version:o})})
;return v(R,{title:A(`versions.number`,{version:e}),parent:v(F,{to:{page:`versions`},children:A(`page.versions`)}),actions:s,children:[v(I,{resource:r,children:e=>v(g,{children:[v(`p`,{class:`soft`,children:[a&&A(`versions.active`),e.time&&n(e.time),Q(e.author),Z(e.source)].filter(Boolean).join(` · `)}),e.note&&v(`p`,{dir:`auto`,children:e.note}),v($,{detail:e}),v(G,{changes:e.changes,count:e.change_count}),v(H,{diff:e.diff})]})}),i.value&&v(Y,{kind:`rollback`,version:o,onClose:()=>i.value=!1})]})}
function $({detail:{version:e,overwritten:n}}){let r=d(!1)
;return n?.changes.length?v(L,{kind:`warning`,children:[v(`div`,{class:`admin-rows`,children:[v(`p`,{children:A(`restore.overwritten`,{version:e,versions:n.versions.map(e=>e.version).join(`, `),count:n.versions.length})}),v(G,{changes:n.changes,count:n.change_count}),v(t,{small:!0,onClick:()=>r.value=!0,children:A(`restore.reapply`)})]}),r.value&&v(Y,{kind:`reapply`,version:e,onClose:()=>r.value=!1})]}):null}
export{X as a,ct as c,Q as i,at as l,rn as n,J as o,nn as r,q as s,$ as t,G as u};