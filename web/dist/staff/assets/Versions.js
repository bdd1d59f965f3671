import{At as e,Et as t,Ft as n,Gt as r,Hr as i,Kr as a,Mr as o,Nt as s,Wt as c,gn as l,gr as u,gt as d,it as f,kt as p,lt as m,pn as h,qn as ee,qr as g,rt as te,sr as ne,ut as _,vr as v,w as re,zn as y}from"./shared.js";import{A as b,D as ie,H as x,I as ae,T as S,W as C,_ as w,a as T,c as oe,f as E,g as D,i as O,it as k,k as se,lt as A,n as ce,rt as j,u as M,x as N}from"./words.js";import{a as P,n as le,s as ue,t as F}from"./Link.js";import{t as I}from"./Loaded.js";import{t as L}from"./Notice.js";import{t as R}from"./Sheet.js";import{t as de}from"./Fold.js";import{t as z}from"./Consequences.js";import{n as et,t as tt}from"./Copy.js";var B=400
,V={same:` `,added:`+`,removed:`-`}
,nt=({hunks:e})=>e.flatMap(({old_start:e,new_start:t,lines:n})=>{let r=e=>n.filter(({kind:t})=>t!==e).length
;return[`@@ -${e},${r(`added`)} +${t},${r(`removed`)} @@`,...n.map(({kind:e,text:t})=>V[e]+t)]}).join(`
`)
;function H({diff:e}){let t=e.hunks.flatMap(({old_start:e,new_start:t,lines:n})=>{let[r,i]=[e,t]
;return n.map(({kind:e,text:t},n)=>{let a=e===`removed`?r:i
;return e!==`added`&&(r+=1),e!==`removed`&&(i+=1),{kind:e,text:t,number:a,isFirst:n===0}})})
;return t.length===0?null:l(de,{title:A(`change.showText`),reveal:ae.value,children:l(`figure`,{class:`admin-diff`,tabIndex:0,dir:`ltr`,"aria-label":A(`change.diff`),children:[t.slice(0,B).map(({kind:e,text:t,number:n,isFirst:r},i)=>l(`div`,{class:`${e} ${r?`first`:``}`,children:[l(`span`,{"aria-hidden":`true`,children:n}),l(`span`,{children:V[e]}),l(`code`,{children:t})]},i)),(e.truncated||t.length>B)&&l(`figcaption`,{children:A(`change.truncated`)})]})})}
var U=50
;function W({section:e,path:t,from:n,to:r,only:i}){let a=C(N(e),t)
,o={label:M(e,t),from:E(a,n),to:E(a,r)}
;if(i===`fact`||x(a)&&o.from===o.to)return A(`words.replaced`,o);if(r===void 0&&a.default===void 0)return A(`words.removed`,o);if(i===`new`||n===void 0&&a.default===void 0)return A(`words.set`,o);let s=!x(a)&&[`text`,`localized`].includes(a[`x-kind`]??``)
;return A(s?`words.changedText`:`words.changed`,o)}
function rt({section:e,name:t,key:n,kind:r,from:i,to:a,secret:o}){let s=O({section:e,name:t})
;if(!n)return A(`words.entry.${r}`,{entry:s});let c=o||e===`flow`?`fact`:void 0
;return`${s} · ${W({section:e,path:n.split(`.`),from:i,to:a,only:c})}`}
function G({changes:e,count:t=e.length}){return l(`ul`,{class:`admin-words`,children:[e.slice(0,U).map((e,t)=>l(`li`,{children:rt(e)},t)),t>U&&l(`li`,{children:A(`words.more`,{count:t-U})})]})}
var it=400
;function at(){let e=P()
,t=(e.applied.value?.outcome.version??-1)>=w.value&&!re.value.page
,n=e.entries.value.length>0
;return!n&&!t&&!e.lostSecrets.value?null:l(`aside`,{class:`admin-change`,id:`change`,"aria-label":A(`change.title`),children:[e.lostSecrets.value&&l(L,{kind:`warning`,children:A(`change.lostSecrets`)}),l(n?ot:st,{draft:e})]})}
function ot({draft:e}){let t=e.entries.value
,{outcome:n,entries:i}=e.check.value??{}
,a=e.intervening.value
,c=o(!1)
,u=c.value||e.hasConflicts.value
;return l(g,{children:[l(`div`,{class:`details ${u?`open`:``}`,tabIndex:0,role:`group`,"aria-label":A(`change.title`),children:[u&&l(`h2`,{children:A(`change.title`)}),n&&l(z,{outcome:{...n,errors:e.errors.value},entries:i}),u&&t.map(e=>l(lt,{entry:e},`${e.section} ${e.name}`)),a&&l(L,{children:[l(`p`,{role:`status`,children:A(`change.intervening`,{version:a.version})}),u&&l(G,{changes:a.changes})]}),u&&n&&l(H,{diff:n.diff}),S.value?l(L,{children:A(`readOnly`)}):u&&l(K,{note:e.note})]}),l(en,{draft:e,children:l(d,{bare:!0,icon:u?s:r,"aria-expanded":u,onClick:()=>c.value=!c.value,children:l(`b`,{children:A(`change.pending`,{count:t.length})})})})]})}
function st({draft:e}){let n=e.applied.value
,r=i(null)
;if(a(()=>{document.activeElement===document.body&&r.current?.focus()
},[n]),!n)return null;let{version:o,applied:s}=n.outcome
;return l(`div`,{class:`row wrap`,children:[l(`p`,{class:`row`,role:`status`,tabIndex:-1,ref:r,children:[l(t,{}),A(s?`change.applied`:`change.same`,{version:o})]}),l(F,{to:{page:`versions`,version:String(o)},children:A(`change.review`)})]})}
function ct(){let e=P()
,t=e.applied.value
;return t?.keys.length?l(_,{title:A(`key.title`),onClose:()=>e.applied.value={...t,keys:[]},children:[l(`p`,{children:A(`key.once`)}),t.keys.map(({name:e,key:t})=>l(`div`,{class:`labelled`,children:[l(`b`,{children:e}),l(et,{text:t,label:e})]},e))]}):null}
function lt({entry:t}){let n=P()
,{section:r,name:i,base:a,values:o,conflicts:s}=t
,c=O(t)
,u=e=>r===`flow`?A(`words.steps`):W({section:r,path:e,from:k(a,e),to:k(o,e),only:a?void 0:`new`})
;return l(`div`,{class:`entry`,children:[l(`div`,{class:`row`,children:[l(`h3`,{class:`grow`,children:l(F,{to:i?{section:r,name:i}:{section:r},children:A(`words.entry.${o?a?`changed`:`added`:`removed`}`,{entry:c})})}),l(d,{bare:!0,small:!0,icon:e,iconLabel:A(`change.undo`,{entry:c}),onClick:()=>n.revert(t,[])})]}),l(`ul`,{class:`admin-words`,children:ue(t).slice(0,r===`flow`?1:void 0).filter(e=>!oe(r,e)).map(e=>l(`li`,{children:u(e)},j(e)))}),s.map(e=>l(ut,{entry:t,path:e},j(e)))]})}
function ut({entry:e,path:t}){let n=P()
,{section:r,base:i,values:a}=e
,o=t.length>0&&r!==`flow`
,s=C(N(r),t)
,c=(e,n)=>o?`${A(e)}: ${E(s,k(n,t))}`:A(e)
,u=o?M(r,t):O(e)
;return l(L,{kind:`error`,children:[l(`p`,{children:A(i?`conflict.changed`:`conflict.deleted`,{label:u})}),r===`flow`&&i&&l(`textarea`,{class:`field`,readOnly:!0,rows:6,"aria-label":A(`conflict.theirText`),value:String(i.toml)}),l(`div`,{class:`choices-of-conflict`,children:[l(d,{small:!0,onClick:()=>n.keep(e,t),children:c(`conflict.mine`,a)}),l(d,{small:!0,onClick:()=>n.revert(e,t),children:c(`conflict.theirs`,i)})]})]})}
function dt(e){let{outcome:r,problem:i}=e.check.value??{}
;if(e.applying.value!==`no`)return{Icon:p,text:A(`change.${e.applying.value}`)};if(!e.isChecked.value)return{Icon:p,text:A(`change.checking`)};if(i)return{Icon:h,text:T(i.details)};if(e.hasConflicts.value)return{Icon:h,text:A(`change.conflicts`)};let a=e.errors.value.length
,o=r?r.warnings.length+r.retention.length+Number(r.removes_own_access):0
;return a>0?{Icon:h,text:A(`change.errors`,{count:a})}:r?.errors.length?{Icon:n,text:A(`change.incomplete`),isIncomplete:!0}:{Icon:t,text:o>0?A(`change.warnings`,{count:o}):A(`change.valid`),isValid:!0}}
function en({draft:e,children:t}){let{Icon:n,text:r,isValid:i,isIncomplete:a}=dt(e)
,s=o(!1)
,c=e.check.value?.outcome?.diff
,u=e.applyProblem.value
;return l(`form`,{onSubmit:t=>{t.preventDefault(),a&&(e.showsMissing.value=!0),i&&!S.value&&e.apply()
},children:[t,l(`p`,{class:`verdict soft`,role:`status`,children:[l(n,{size:`small`}),r]}),l(m,{text:u?T(u.details):``}),l(`div`,{class:`row wrap`,children:[S.value?c&&i&&l(tt,{text:nt(c),label:A(`change.diff`)}):l(d,{type:`submit`,primary:!0,disabled:!i&&!a,children:A(`change.apply`)}),l(d,{disabled:e.applying.value!==`no`,onClick:()=>{s.value&&e.discard(),s.value=!0
},onBlur:()=>s.value=!1,children:A(s.value?`change.discardAll`:`change.discard`)})]})]})}
function K({note:e}){return ie.value<3?null:l(`label`,{class:`labelled`,children:[l(`span`,{class:`soft small-text`,children:A(`change.note`)}),l(`input`,{class:`field`,dir:`auto`,maxLength:it,value:e.value,onInput:({currentTarget:t})=>e.value=t.value})]})}
function q(){let e=o([])
;return{cursors:e,cursor:e.value.at(-1)}}
function J({pages:{cursors:e},next:t}){return!t&&e.value.length===0?null:l(`div`,{class:`row`,children:[l(d,{small:!0,"aria-disabled":e.value.length===0,onClick:()=>e.value=e.value.slice(0,-1),children:A(`list.previous`)}),l(`span`,{class:`soft`,role:`status`,children:A(`list.page`,{page:e.value.length+1})}),l(d,{small:!0,"aria-disabled":!t,onClick:()=>{t&&t!==e.value.at(-1)&&(e.value=[...e.value,t])
},children:A(`list.next`)})]})}
function Y({kind:e,version:t,onClose:n}){let r=o(t).peek()
,i=`POST /v1/admin/config/${e}`
,a=w.value
,s={header:{"If-Match":String(a)},timeoutMs:D}
,c=f(()=>b(y(i,{...s,query:{dry_run:!0},body:{version:r}})),String(a))
,u=o(``)
,{busy:d,error:p,run:m}=te(T)
,h=c.data.value
,v=async()=>{let e={...s.header,"Idempotency-Key":ne()}
,t={version:r,note:u.value.trim()||void 0}
,a=await b(ee(i,{...s,header:e,body:t}))
;se(a.version),n(),le({page:`versions`,version:String(a.version)})
}
;return l(_,{title:A(`restore.${e}`,{version:r}),action:S.value?void 0:A(`change.apply`),disabled:d.value||!h||h.errors.length>0||h.version===a,error:p.value,onSubmit:()=>void m(v),onClose:n,children:[e===`rollback`&&l(`p`,{class:`soft`,children:A(`restore.explain`)}),l(I,{resource:c,children:e=>l(g,{children:[e.version===a&&!e.errors.length&&l(`p`,{children:A(`change.same`,{version:a})}),l(G,{changes:e.changes,count:e.change_count}),l(H,{diff:e.diff}),l(z,{outcome:e})]})}),S.value?l(L,{children:A(`readOnly`)}):l(K,{note:u})]})}
var X=e=>y(`GET /v1/admin/config/versions/{version}`,{path:{version:e},timeoutMs:D})
,tn=[`seed`,`apply`,`console`,`import`,`rollback`,`reapply`]
;function Z(e){let t=tn.find(t=>t===e)
;return t?A(`source.${t}`):e}
var Q=(e=``)=>e.replace(/^agent:/,``).replace(/^key:/,`${ce(`key`)} `)
;function nn(){let e=q()
,{cursor:t}=e
,n=f(()=>y(`GET /v1/admin/config/versions`,{query:{cursor:t}}),t??``,w.value)
;return l(R,{title:A(`page.versions`),children:[l(I,{resource:n,children:({versions:e})=>l(`table`,{class:`admin-table`,children:[l(`thead`,{children:l(`tr`,{children:[`version`,`time`,`author`,`source`,`note`].map(e=>l(`th`,{children:A(`versions.${e}`)},e))})}),l(`tbody`,{children:e.map(({version:e,time:t,author:n,source:r,note:i})=>l(`tr`,{children:[l(`td`,{children:[l(F,{to:{page:`versions`,version:String(e)},children:A(`versions.number`,{version:e})}),` `,e===w.value&&l(`span`,{class:`chip`,children:A(`versions.active`)})]}),l(`td`,{children:t&&u(t)}),l(`td`,{children:Q(n)}),l(`td`,{children:Z(r)}),l(`td`,{dir:`auto`,children:i})]},e))})]})}),l(J,{pages:e,next:n.data.value?.cursor})]})}
function rn({version:e}){let t=f(()=>X(e),String(e))
,n=o(!1)
,r=e===w.value
,i=r?e-1:e
,a=t.data.value&&i>0&&l(d,{small:!0,icon:c,onClick:()=>n.value=!0,children:A(`restore.rollback`,{version:i})})
;return l(R,{title:A(`versions.number`,{version:e}),parent:l(F,{to:{page:`versions`},children:A(`page.versions`)}),actions:a,children:[l(I,{resource:t,children:e=>l(g,{children:[l(`p`,{class:`soft`,children:[r&&A(`versions.active`),e.time&&v(e.time),Q(e.author),Z(e.source)].filter(Boolean).join(` · `)}),e.note&&l(`p`,{dir:`auto`,children:e.note}),l($,{detail:e}),l(G,{changes:e.changes,count:e.change_count}),l(H,{diff:e.diff})]})}),n.value&&l(Y,{kind:`rollback`,version:i,onClose:()=>n.value=!1})]})}
function $({detail:{version:e,overwritten:t}}){let n=o(!1)
;return t?.changes.length?l(L,{kind:`warning`,children:[l(`div`,{class:`admin-rows`,children:[l(`p`,{children:A(`restore.overwritten`,{version:e,versions:t.versions.map(e=>e.version).join(`, `),count:t.versions.length})}),l(G,{changes:t.changes,count:t.change_count}),l(d,{small:!0,onClick:()=>n.value=!0,children:A(`restore.reapply`)})]}),n.value&&l(Y,{kind:`reapply`,version:e,onClose:()=>n.value=!1})]}):null}
export{X as a,ct as c,Q as i,at as l,rn as n,J as o,nn as r,q as s,$ as t,G as u};