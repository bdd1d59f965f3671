import{Ct as e,Et as t,Ir as n,Ln as r,Lr as i,Lt as a,Mr as o,Ot as s,Rt as c,Sr as l,St as u,X as ee,Z as d,Zn as te,b as f,cr as p,kn as m,ln as h,lt as g,nt as _,on as v,or as y,rt as b,yt as x}from"./shared.js";import{A as S,D as ne,H as C,I as re,T as w,W as T,_ as E,a as D,c as ie,f as O,g as k,i as A,it as j,k as ae,lt as M,n as oe,rt as N,u as P,x as F}from"./words.js";import{a as I,n as se,s as ce,t as L}from"./Link.js";import{t as R}from"./Loaded.js";import{t as z}from"./Notice.js";import{t as B}from"./Sheet.js";import{t as le}from"./Fold.js";import{t as V}from"./Consequences.js";import{n as ue,t as de}from"./Copy.js";var H=400
,U={same:` `,added:`+`,removed:`-`}
,et=({hunks:e})=>e.flatMap(({old_start:e,new_start:t,lines:n})=>{let r=e=>n.filter(({kind:t})=>t!==e).length
;return[`@@ -${e},${r(`added`)} +${t},${r(`removed`)} @@`,...n.map(({kind:e,text:t})=>U[e]+t)]}).join(`
`)
;function W({diff:e}){let t=e.hunks.flatMap(({old_start:e,new_start:t,lines:n})=>{let[r,i]=[e,t]
;return n.map(({kind:e,text:t},n)=>{let a=e===`removed`?r:i
;return e!==`added`&&(r+=1),e!==`removed`&&(i+=1),{kind:e,text:t,number:a,isFirst:n===0}})})
;return t.length===0?null:h(le,{title:M(`change.showText`),reveal:re.value,children:h(`figure`,{class:`admin-diff`,tabIndex:0,dir:`ltr`,"aria-label":M(`change.diff`),children:[t.slice(0,H).map(({kind:e,text:t,number:n,isFirst:r},i)=>h(`div`,{class:`${e} ${r?`first`:``}`,children:[h(`span`,{"aria-hidden":`true`,children:n}),h(`span`,{children:U[e]}),h(`code`,{children:t})]},i)),(e.truncated||t.length>H)&&h(`figcaption`,{children:M(`change.truncated`)})]})})}
var G=50
;function K({section:e,path:t,from:n,to:r,only:i}){let a=T(F(e),t)
,o={label:P(e,t),from:O(a,n),to:O(a,r)}
;if(i===`fact`||C(a)&&o.from===o.to)return M(`words.replaced`,o);if(r===void 0&&a.default===void 0)return M(`words.removed`,o);if(i===`new`||n===void 0&&a.default===void 0)return M(`words.set`,o);let s=!C(a)&&[`text`,`localized`].includes(a[`x-kind`]??``)
;return M(s?`words.changedText`:`words.changed`,o)}
function tt({section:e,name:t,key:n,kind:r,from:i,to:a,secret:o}){let s=A({section:e,name:t})
;if(!n)return M(`words.entry.${r}`,{entry:s});let c=o||e===`flow`?`fact`:void 0
;return`${s} · ${K({section:e,path:n.split(`.`),from:i,to:a,only:c})}`}
function q({changes:e,count:t=e.length}){return h(`ul`,{class:`admin-words`,children:[e.slice(0,G).map((e,t)=>h(`li`,{children:tt(e)},t)),t>G&&h(`li`,{children:M(`words.more`,{count:t-G})})]})}
var nt=400
;function rt(){let e=I()
,t=(e.applied.value?.outcome.version??-1)>=E.value&&!f.value.page
,n=e.entries.value.length>0
;return!n&&!t&&!e.lostSecrets.value?null:h(`aside`,{class:`admin-change`,id:`change`,"aria-label":M(`change.title`),children:[e.lostSecrets.value&&h(z,{kind:`warning`,children:M(`change.lostSecrets`)}),h(n?it:at,{draft:e})]})}
function it({draft:e}){let n=e.entries.value
,{outcome:r,entries:a}=e.check.value??{}
,o=e.intervening.value
,s=l(!1)
,u=s.value||e.hasConflicts.value
;return h(i,{children:[h(`div`,{class:`details ${u?`open`:``}`,tabIndex:0,role:`group`,"aria-label":M(`change.title`),children:[u&&h(`h2`,{children:M(`change.title`)}),r&&h(V,{outcome:{...r,errors:e.errors.value},entries:a}),u&&n.map(e=>h(st,{entry:e},`${e.section} ${e.name}`)),o&&h(z,{children:[h(`p`,{role:`status`,children:M(`change.intervening`,{version:o.version})}),u&&h(q,{changes:o.changes})]}),u&&r&&h(W,{diff:r.diff}),w.value?h(z,{children:M(`readOnly`)}):u&&h(J,{note:e.note})]}),h(ut,{draft:e,children:h(g,{bare:!0,icon:u?t:c,"aria-expanded":u,onClick:()=>s.value=!s.value,children:h(`b`,{children:M(`change.pending`,{count:n.length})})})})]})}
function at({draft:e}){let t=e.applied.value
,r=o(null)
;if(n(()=>{document.activeElement===document.body&&r.current?.focus()
},[t]),!t)return null;let{version:i,applied:a}=t.outcome
;return h(`div`,{class:`row wrap`,children:[h(`p`,{class:`row`,role:`status`,tabIndex:-1,ref:r,children:[h(x,{}),M(a?`change.applied`:`change.same`,{version:i})]}),h(L,{to:{page:`versions`,version:String(i)},children:M(`change.review`)})]})}
function ot(){let e=I()
,t=e.applied.value
;return t?.keys.length?h(b,{title:M(`key.title`),onClose:()=>e.applied.value={...t,keys:[]},children:[h(`p`,{children:M(`key.once`)}),t.keys.map(({name:e,key:t})=>h(`div`,{class:`labelled`,children:[h(`b`,{children:e}),h(ue,{text:t,label:e})]},e))]}):null}
function st({entry:t}){let n=I()
,{section:r,name:i,base:a,values:o,conflicts:s}=t
,c=A(t)
,l=e=>r===`flow`?M(`words.steps`):K({section:r,path:e,from:j(a,e),to:j(o,e),only:a?void 0:`new`})
;return h(`div`,{class:`entry`,children:[h(`div`,{class:`row`,children:[h(`h3`,{class:`grow`,children:h(L,{to:i?{section:r,name:i}:{section:r},children:M(`words.entry.${o?a?`changed`:`added`:`removed`}`,{entry:c})})}),h(g,{bare:!0,small:!0,icon:e,iconLabel:M(`change.undo`,{entry:c}),onClick:()=>n.revert(t,[])})]}),h(`ul`,{class:`admin-words`,children:ce(t).slice(0,r===`flow`?1:void 0).filter(e=>!ie(r,e)).map(e=>h(`li`,{children:l(e)},N(e)))}),s.map(e=>h(ct,{entry:t,path:e},N(e)))]})}
function ct({entry:e,path:t}){let n=I()
,{section:r,base:i,values:a}=e
,o=t.length>0&&r!==`flow`
,s=T(F(r),t)
,c=(e,n)=>o?`${M(e)}: ${O(s,j(n,t))}`:M(e)
,l=o?P(r,t):A(e)
;return h(z,{kind:`error`,children:[h(`p`,{children:M(i?`conflict.changed`:`conflict.deleted`,{label:l})}),r===`flow`&&i&&h(`textarea`,{class:`field`,readOnly:!0,rows:6,"aria-label":M(`conflict.theirText`),value:String(i.toml)}),h(`div`,{class:`choices-of-conflict`,children:[h(g,{small:!0,onClick:()=>n.keep(e,t),children:c(`conflict.mine`,a)}),h(g,{small:!0,onClick:()=>n.revert(e,t),children:c(`conflict.theirs`,i)})]})]})}
function lt(e){let{outcome:t,problem:n}=e.check.value??{}
;if(e.applying.value!==`no`)return{Icon:u,text:M(`change.${e.applying.value}`)};if(!e.isChecked.value)return{Icon:u,text:M(`change.checking`)};if(n)return{Icon:v,text:D(n.details)};if(e.hasConflicts.value)return{Icon:v,text:M(`change.conflicts`)};let r=e.errors.value.length
,i=t?t.warnings.length+t.retention.length+Number(t.removes_own_access):0
;return r>0?{Icon:v,text:M(`change.errors`,{count:r})}:t?.errors.length?{Icon:s,text:M(`change.incomplete`),isIncomplete:!0}:{Icon:x,text:i>0?M(`change.warnings`,{count:i}):M(`change.valid`),isValid:!0}}
function ut({draft:e,children:t}){let{Icon:n,text:r,isValid:i,isIncomplete:a}=lt(e)
,o=l(!1)
,s=e.check.value?.outcome?.diff
,c=e.applyProblem.value
;return h(`form`,{onSubmit:t=>{t.preventDefault(),a&&(e.showsMissing.value=!0),i&&!w.value&&e.apply()
},children:[t,h(`p`,{class:`verdict soft`,role:`status`,children:[h(n,{size:`small`}),r]}),h(_,{text:c?D(c.details):``}),h(`div`,{class:`row wrap`,children:[w.value?s&&i&&h(de,{text:et(s),label:M(`change.diff`)}):h(g,{type:`submit`,primary:!0,disabled:!i&&!a,children:M(`change.apply`)}),h(g,{disabled:e.applying.value!==`no`,onClick:()=>{o.value&&e.discard(),o.value=!0
},onBlur:()=>o.value=!1,children:M(o.value?`change.discardAll`:`change.discard`)})]})]})}
function J({note:e}){return ne.value<3?null:h(`label`,{class:`labelled`,children:[h(`span`,{class:`soft small-text`,children:M(`change.note`)}),h(`input`,{class:`field`,dir:`auto`,maxLength:nt,value:e.value,onInput:({currentTarget:t})=>e.value=t.value})]})}
function Y(){let e=l([])
;return{cursors:e,cursor:e.value.at(-1)}}
function X({pages:{cursors:e},next:t}){return!t&&e.value.length===0?null:h(`div`,{class:`row`,children:[h(g,{small:!0,"aria-disabled":e.value.length===0,onClick:()=>e.value=e.value.slice(0,-1),children:M(`list.previous`)}),h(`span`,{class:`soft`,role:`status`,children:M(`list.page`,{page:e.value.length+1})}),h(g,{small:!0,"aria-disabled":!t,onClick:()=>{t&&t!==e.value.at(-1)&&(e.value=[...e.value,t])
},children:M(`list.next`)})]})}
function Z({kind:e,version:t,onClose:n}){let a=l(t).peek()
,o=`POST /v1/admin/config/${e}`
,s=E.value
,c={header:{"If-Match":String(s)},timeoutMs:k}
,u=d(()=>S(m(o,{...c,query:{dry_run:!0},body:{version:a}})),String(s))
,f=l(``)
,{busy:p,error:g,run:_}=ee(D)
,v=u.data.value
,y=async()=>{let e={...c.header,"Idempotency-Key":te()}
,t={version:a,note:f.value.trim()||void 0}
,i=await S(r(o,{...c,header:e,body:t}))
;ae(i.version),n(),se({page:`versions`,version:String(i.version)})
}
;return h(b,{title:M(`restore.${e}`,{version:a}),action:w.value?void 0:M(`change.apply`),disabled:p.value||!v||v.errors.length>0||v.version===s,error:g.value,onSubmit:()=>void _(y),onClose:n,children:[e===`rollback`&&h(`p`,{class:`soft`,children:M(`restore.explain`)}),h(R,{resource:u,children:e=>h(i,{children:[e.version===s&&!e.errors.length&&h(`p`,{children:M(`change.same`,{version:s})}),h(q,{changes:e.changes,count:e.change_count}),h(W,{diff:e.diff}),h(V,{outcome:e})]})}),w.value?h(z,{children:M(`readOnly`)}):h(J,{note:f})]})}
var Q=e=>m(`GET /v1/admin/config/versions/{version}`,{path:{version:e},timeoutMs:k})
,dt=[`seed`,`apply`,`console`,`import`,`rollback`,`reapply`]
;function en(e){let t=dt.find(t=>t===e)
;return t?M(`source.${t}`):e}
var $=(e=``)=>e.replace(/^agent:/,``).replace(/^key:/,`${oe(`key`)} `)
;function tn(){let e=Y()
,{cursor:t}=e
,n=d(()=>m(`GET /v1/admin/config/versions`,{query:{cursor:t}}),t??``,E.value)
;return h(B,{title:M(`page.versions`),children:[h(R,{resource:n,children:({versions:e})=>h(`table`,{class:`admin-table`,children:[h(`thead`,{children:h(`tr`,{children:[`version`,`time`,`author`,`source`,`note`].map(e=>h(`th`,{children:M(`versions.${e}`)},e))})}),h(`tbody`,{children:e.map(({version:e,time:t,author:n,source:r,note:i})=>h(`tr`,{children:[h(`td`,{children:[h(L,{to:{page:`versions`,version:String(e)},children:M(`versions.number`,{version:e})}),` `,e===E.value&&h(`span`,{class:`chip`,children:M(`versions.active`)})]}),h(`td`,{children:t&&y(t)}),h(`td`,{children:$(n)}),h(`td`,{children:en(r)}),h(`td`,{dir:`auto`,children:i})]},e))})]})}),h(X,{pages:e,next:n.data.value?.cursor})]})}
function nn({version:e}){let t=d(()=>Q(e),String(e))
,n=l(!1)
,r=e===E.value
,o=r?e-1:e
,s=t.data.value&&o>0&&h(g,{small:!0,icon:a,onClick:()=>n.value=!0,children:M(`restore.rollback`,{version:o})})
;return h(B,{title:M(`versions.number`,{version:e}),parent:h(L,{to:{page:`versions`},children:M(`page.versions`)}),actions:s,children:[h(R,{resource:t,children:e=>h(i,{children:[h(`p`,{class:`soft`,children:[r&&M(`versions.active`),e.time&&p(e.time),$(e.author),en(e.source)].filter(Boolean).join(` · `)}),e.note&&h(`p`,{dir:`auto`,children:e.note}),h(rn,{detail:e}),h(q,{changes:e.changes,count:e.change_count}),h(W,{diff:e.diff})]})}),n.value&&h(Z,{kind:`rollback`,version:o,onClose:()=>n.value=!1})]})}
function rn({detail:{version:e,overwritten:t}}){let n=l(!1)
;return t?.changes.length?h(z,{kind:`warning`,children:[h(`div`,{class:`admin-rows`,children:[h(`p`,{children:M(`restore.overwritten`,{version:e,versions:t.versions.map(e=>e.version).join(`, `),count:t.versions.length})}),h(q,{changes:t.changes,count:t.change_count}),h(g,{small:!0,onClick:()=>n.value=!0,children:M(`restore.reapply`)})]}),n.value&&h(Z,{kind:`reapply`,version:e,onClose:()=>n.value=!1})]}):null}
export{Q as a,ot as c,$ as i,rt as l,nn as n,X as o,tn as r,Y as s,rn as t,q as u};