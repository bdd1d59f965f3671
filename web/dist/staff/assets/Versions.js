import{$t as st,C as ut,Cn as Z,En as Q,Ft as i,Ht as a,Jn as o,Nr as s,Rt as c,Sr as l,Tt as A,Wt as ee,ci as d,en as te,ft as ne,jr as T,nr as re,pt as p,qr as m,ri as h,si as v,vt as ie,yt as b,zt as ae}from"./shared.js";import{A as oe,E,G,L as se,S,U,_,a as C,at as w,c as ce,f,g,i as D,it as O,j,n as le,u,ut as k}from"./words.js";import{a as M,n as ue,s as de,t as N}from"./Link.js";import{t as P}from"./Loaded.js";import{t as F}from"./Notice.js";import{t as I}from"./Sheet.js";import{t as et}from"./Fold.js";import{t as L}from"./Consequences.js";import{c as tt}from"./Prose.js";import{n as nt,t as rt}from"./Copy.js";var R=400
,z={same:` `,added:`+`,removed:`-`}
,it=({hunks:e})=>e.flatMap(({old_start:e,new_start:t,lines:n})=>{let r=e=>n.filter(({kind:t})=>t!==e).length
;return[`@@ -${e},${r(`added`)} +${t},${r(`removed`)} @@`,...n.map(({kind:e,text:t})=>z[e]+t)]}).join(`
`)
;function B({diff:e}){let t=e.hunks.flatMap(({old_start:e,new_start:t,lines:n})=>{let[r,i]=[e,t]
;return n.map(({kind:e,text:t},n)=>{let a=e===`removed`?r:i
;return e!==`added`&&(r+=1),e!==`removed`&&(i+=1),{kind:e,text:t,number:a,isFirst:n===0}})})
;return t.length===0?null:Q(et,{title:k(`change.showText`),reveal:se.value,children:Q(`figure`,{class:`admin-diff`,tabIndex:0,dir:`ltr`,"aria-label":k(`change.diff`),children:[t.slice(0,R).map(({kind:e,text:t,number:n,isFirst:r},i)=>Q(`div`,{class:`${e} ${r?`first`:``}`,children:[Q(`span`,{"aria-hidden":`true`,children:n}),Q(`span`,{children:z[e]}),Q(`code`,{children:t})]},i)),(e.truncated||t.length>R)&&Q(`figcaption`,{children:k(`change.truncated`)})]})})}
var V=50
;function H({section:e,path:t,from:n,to:r,only:i}){let a=G(S(e),t)
,o={label:u(e,t),from:f(a,n),to:f(a,r)}
;if(i===`fact`||U(a)&&o.from===o.to)return k(`words.replaced`,o);if(r===void 0&&a.default===void 0)return k(`words.removed`,o);if(i===`new`||n===void 0&&a.default===void 0)return k(`words.set`,o);let s=!U(a)&&[`text`,`localized`].includes(a[`x-kind`]??``)
;return k(s?`words.changedText`:`words.changed`,o)}
function at({section:e,name:t,key:n,kind:r,from:i,to:a,secret:o}){let s=D({section:e,name:t})
;if(!n)return k(`words.entry.${r}`,{entry:s});let c=o||e===`flow`?`fact`:void 0
;return`${s} · ${H({section:e,path:n.split(`.`),from:i,to:a,only:c})}`}
function x({changes:e,count:t=e.length}){return Q(`ul`,{class:`admin-words`,children:[e.slice(0,V).map((e,t)=>Q(`li`,{children:at(e)},t)),t>V&&Q(`li`,{children:k(`words.more`,{count:t-V})})]})}
var ot=400
;function e(){let e=M()
,t=(e.applied.value?.outcome.version??-1)>=_.value&&!ut.value.page
,n=e.entries.value.length>0
;return!n&&!t&&!e.lostSecrets.value?null:Q(`aside`,{class:`admin-change`,id:`change`,"aria-label":k(`change.title`),children:[e.lostSecrets.value&&Q(F,{kind:`warning`,children:k(`change.lostSecrets`)}),Q(n?ct:lt,{draft:e})]})}
function ct({draft:e}){let t=e.entries.value
,{outcome:n,entries:r}=e.check.value??{}
,i=e.intervening.value
,o=m(!1)
,s=o.value||e.hasConflicts.value
;return Q(d,{children:[Q(`div`,{class:`details ${s?`open`:``}`,tabIndex:0,role:`group`,"aria-label":k(`change.title`),children:[s&&Q(`h2`,{children:k(`change.title`)}),n&&Q(L,{outcome:{...n,errors:e.errors.value},entries:r}),s&&t.map(e=>Q(dt,{entry:e},`${e.section} ${e.name}`)),i&&Q(F,{children:[Q(`p`,{role:`status`,children:k(`change.intervening`,{version:i.version})}),s&&Q(x,{changes:i.changes})]}),s&&n&&Q(B,{diff:n.diff}),E.value?Q(F,{children:k(`readOnly`)}):s&&Q(W,{note:e.note})]}),Q(tn,{draft:e,children:Q(A,{bare:!0,icon:s?a:te,"aria-expanded":s,onClick:()=>o.value=!o.value,children:Q(`b`,{children:k(`change.pending`,{count:t.length})})})})]})}
function lt({draft:e}){let t=e.applied.value
,n=h(null)
;if(v(()=>{document.activeElement===document.body&&n.current?.focus()
},[t]),!t)return null;let{version:r,applied:a}=t.outcome
;return Q(`div`,{class:`row wrap`,children:[Q(`p`,{class:`row`,role:`status`,tabIndex:-1,ref:n,children:[Q(i,{}),k(a?`change.applied`:`change.same`,{version:r})]}),Q(N,{to:{page:`versions`,version:String(r)},children:k(`change.review`)})]})}
function t(){let e=M()
,t=e.applied.value
;return t?.keys.length?Q(b,{title:k(`key.title`),onClose:()=>e.applied.value={...t,keys:[]},children:[Q(`p`,{children:k(`key.once`)}),t.keys.map(({name:e,key:t})=>Q(`div`,{class:`labelled`,children:[Q(`b`,{children:e}),Q(nt,{text:t,label:e})]},e))]}):null}
function dt({entry:e}){let t=M()
,{section:n,name:r,base:i,values:a,conflicts:o}=e
,s=D(e)
;return Q(`div`,{class:`entry`,children:[Q(`div`,{class:`row`,children:[Q(`h3`,{class:`grow`,children:Q(N,{to:r?{section:n,name:r}:{section:n},children:k(`words.entry.${a?i?`changed`:`added`:`removed`}`,{entry:s})})}),Q(A,{bare:!0,small:!0,icon:ae,iconLabel:k(`change.undo`,{entry:s}),onClick:()=>t.revert(e,[])})]}),Q(`ul`,{class:`admin-words`,children:de(e).slice(0,n===`flow`?1:void 0).filter(e=>!ce(n,e)).map(e=>Q(`li`,{children:n===`flow`?k(`words.steps`):H({section:n,path:e,from:w(i,e),to:w(a,e),only:i?void 0:`new`})},O(e)))}),o.map(t=>Q(en,{entry:e,path:t},O(t)))]})}
function en({entry:e,path:t}){let n=M()
,{section:r,base:i,values:a}=e
,o=t.length>0&&r!==`flow`
,s=G(S(r),t)
,c=(e,n)=>o?`${k(e)}: ${f(s,w(n,t))}`:k(e)
,l=o?u(r,t):D(e)
;return Q(F,{kind:`error`,children:[Q(`p`,{children:k(i?`conflict.changed`:`conflict.deleted`,{label:l})}),r===`flow`&&i&&Q(`textarea`,{class:`field`,readOnly:!0,rows:6,"aria-label":k(`conflict.theirText`),value:String(i.toml)}),Q(`div`,{class:`choices-of-conflict`,children:[Q(A,{small:!0,onClick:()=>n.keep(e,t),children:c(`conflict.mine`,a)}),Q(A,{small:!0,onClick:()=>n.revert(e,t),children:c(`conflict.theirs`,i)})]})]})}
function tn({draft:e,children:t}){let{Icon:n,text:r,isValid:a,isIncomplete:o}=function(e){let{outcome:t,problem:n}=e.check.value??{}
;if(e.applying.value!==`no`)return{Icon:c,text:k(`change.${e.applying.value}`)};if(!e.isChecked.value)return{Icon:c,text:k(`change.checking`)};if(n)return{Icon:Z,text:C(n.details)};if(e.hasConflicts.value)return{Icon:Z,text:k(`change.conflicts`)};let r=e.errors.value.length
,a=t?tt(t.warnings).length+t.retention.length+Number(t.removes_own_access):0
;return r>0?{Icon:Z,text:k(`change.errors`,{count:r})}:t?.errors.length?{Icon:ee,text:k(`change.incomplete`),isIncomplete:!0}:{Icon:i,text:a>0?k(`change.warnings`,{count:a}):k(`change.valid`),isValid:!0}}(e)
,s=m(!1)
,l=e.check.value?.outcome?.diff
,d=e.applyProblem.value
;return Q(`form`,{onSubmit:t=>{t.preventDefault(),o&&(e.showsMissing.value=!0),a&&!E.value&&e.apply()
},children:[t,Q(`p`,{class:`verdict soft`,role:`status`,children:[Q(n,{size:`small`}),r]}),Q(ie,{text:d?C(d.details):``}),Q(`div`,{class:`row wrap`,children:[E.value?l&&a&&Q(rt,{text:it(l),label:k(`change.diff`)}):Q(A,{type:`submit`,primary:!0,disabled:!a&&!o,children:k(`change.apply`)}),Q(A,{disabled:e.applying.value!==`no`,onClick:()=>{s.value&&e.discard(),s.value=!0
},onBlur:()=>s.value=!1,children:k(s.value?`change.discardAll`:`change.discard`)})]})]})}
function W({note:e}){return Q(`label`,{class:`labelled`,children:[Q(`span`,{class:`soft small-text`,children:k(`change.note`)}),Q(`input`,{class:`field`,dir:`auto`,maxLength:ot,value:e.value,onInput:({currentTarget:t})=>e.value=t.value})]})}
function y(){let e=m([])
;return{cursors:e,cursor:e.value.at(-1)}}
function K({pages:{cursors:e},next:t}){return!t&&e.value.length===0?null:Q(`div`,{class:`row`,children:[Q(A,{small:!0,"aria-disabled":e.value.length===0,onClick:()=>e.value=e.value.slice(0,-1),children:k(`list.previous`)}),Q(`span`,{class:`soft`,role:`status`,children:k(`list.page`,{page:e.value.length+1})}),Q(A,{small:!0,"aria-disabled":!t,onClick:()=>{t&&t!==e.value.at(-1)&&(e.value=[...e.value,t])
},children:k(`list.next`)})]})}
function q({kind:e,version:t,onClose:n}){let r=m(t).peek()
,i=`POST /v1/admin/config/${e}`
,a=_.value
,s={header:{"If-Match":String(a)},timeoutMs:g}
,c=p(()=>j(o(i,{...s,query:{dry_run:!0},body:{version:r}})),String(a))
,A=m(``)
,{busy:ee,error:te,run:T}=ne(C)
,h=c.data.value
,v=async()=>{let e={...s.header,"Idempotency-Key":l()}
,t={version:r,note:A.value.trim()||void 0}
,a=await j(re(i,{...s,header:e,body:t}))
;oe(a.version),n(),ue({page:`versions`,version:String(a.version)})
}
;return Q(b,{title:k(`restore.${e}`,{version:r}),action:E.value?void 0:k(`change.apply`),disabled:ee.value||!h||h.errors.length>0||h.version===a,error:te.value,onSubmit:()=>void T(v),onClose:n,children:[e!==`reapply`&&Q(`p`,{class:`soft`,children:k(`restore.explain.${e}`)}),Q(P,{resource:c,children:e=>Q(d,{children:[e.version===a&&!e.errors.length&&Q(`p`,{children:k(`change.same`,{version:a})}),Q(x,{changes:e.changes,count:e.change_count}),Q(B,{diff:e.diff}),Q(L,{outcome:e})]})}),E.value?Q(F,{children:k(`readOnly`)}):Q(W,{note:A})]})}
var J=e=>o(`GET /v1/admin/config/versions/{version}`,{path:{version:e},timeoutMs:g})
,nn=[`seed`,`apply`,`console`,`import`,`rollback`,`reapply`,`upgrade`]
;function Y(e){let t=nn.find(t=>t===e)
;return t?k(`source.${t}`):e}
var X=(e=``)=>e.replace(/^agent:/,``).replace(/^key:/,`${le(`key`)} `)
;function n(){let e=y()
,{cursor:t}=e
,n=p(()=>o(`GET /v1/admin/config/versions`,{query:{cursor:t}}),t??``,_.value)
;return Q(I,{title:k(`page.versions`),children:[Q(P,{resource:n,children:({versions:e})=>Q(`table`,{class:`admin-table`,children:[Q(`thead`,{children:Q(`tr`,{children:[`version`,`time`,`author`,`source`,`note`].map(e=>Q(`th`,{children:k(`versions.${e}`)},e))})}),Q(`tbody`,{children:e.map(({version:e,time:t,author:n,source:r,note:i})=>Q(`tr`,{children:[Q(`td`,{children:[Q(N,{to:{page:`versions`,version:String(e)},children:k(`versions.number`,{version:e})}),` `,e===_.value&&Q(`span`,{class:`chip`,children:k(`versions.active`)})]}),Q(`td`,{children:t&&T(t)}),Q(`td`,{children:X(n)}),Q(`td`,{children:Y(r)}),Q(`td`,{dir:`auto`,children:i})]},e))})]})}),Q(K,{pages:e,next:n.data.value?.cursor})]})}
function r({version:e}){let t=p(()=>J(e),String(e))
,n=m(null)
,r=e===_.value
,i=r?e-1:e
,a=t.data.value&&i>0&&Q(d,{children:[!r&&e>1&&Q(A,{small:!0,onClick:()=>n.value=`undo`,children:k(`restore.undo`,{version:e})}),Q(A,{small:!0,icon:st,onClick:()=>n.value=`rollback`,children:k(`restore.rollback`,{version:i})})]})
;return Q(I,{title:k(`versions.number`,{version:e}),parent:Q(N,{to:{page:`versions`},children:k(`page.versions`)}),actions:a,children:[Q(P,{resource:t,children:e=>Q(d,{children:[Q(`p`,{class:`soft`,children:[r&&k(`versions.active`),e.time&&s(e.time),X(e.author),Y(e.source)].filter(Boolean).join(` · `)}),e.note&&Q(`p`,{dir:`auto`,children:e.note}),Q($,{detail:e}),Q(x,{changes:e.changes,count:e.change_count}),Q(B,{diff:e.diff})]})}),n.value&&Q(q,{kind:n.value,version:n.value===`undo`?e:i,onClose:()=>n.value=null})]})}
function $({detail:{version:e,overwritten:t}}){let n=m(!1)
;return t?.changes.length?Q(F,{kind:`warning`,children:[Q(`div`,{class:`admin-rows`,children:[Q(`p`,{children:k(`restore.overwritten`,{version:e,versions:t.versions.map(e=>e.version).join(`, `),count:t.versions.length})}),Q(x,{changes:t.changes,count:t.change_count}),Q(A,{small:!0,onClick:()=>n.value=!0,children:k(`restore.reapply`)})]}),n.value&&Q(q,{kind:`reapply`,version:e,onClose:()=>n.value=!1})]}):null}
export{J as a,t as c,X as i,e as l,r as n,K as o,n as r,y as s,$ as t,x as u};