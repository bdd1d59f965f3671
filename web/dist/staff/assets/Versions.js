import{Br as b,Er as ct,Ft as tn,Kt as nn,Lt as i,Mt as a,Ot as o,Vn as s,Xn as c,Xr as l,at as M,dt as d,ei as D,ft as p,gn as m,hr as ee,it,jt as h,qt as O,ti as w,vt as v,wr as ne,x as re,yn as y}from"./shared.js";import{G,L as ie,O as ae,S,T,U,_,a as x,at as E,c as oe,f,g,i as j,it as A,k,n as se,u,ut as N}from"./words.js";import{a as P,n as ce,o as le,t as F}from"./Link.js";import{t as I}from"./Loaded.js";import{t as L}from"./Notice.js";import{t as R}from"./PagePane.js";import{t as ue}from"./Fold.js";import{t as z}from"./Consequences.js";import{c as de}from"./Prose.js";import{n as et,t as tt}from"./Copy.js";var B=400
,nt={same:` `,added:`+`,removed:`-`}
,rt=({hunks:e})=>e.flatMap(({old_start:e,new_start:t,lines:n})=>{let r=e=>n.filter(({kind:t})=>t!==e).length
;return[`@@ -${e},${r(`added`)} +${t},${r(`removed`)} @@`,...n.map(({kind:e,text:t})=>nt[e]+t)]}).join(`
`)
;function V({diff:e}){let t=e.hunks.flatMap(({old_start:e,new_start:t,lines:n})=>{let[r,i]=[e,t]
;return n.map(({kind:e,text:t},n)=>{let a=e===`removed`?r:i
;return e!==`added`&&(r+=1),e!==`removed`&&(i+=1),{kind:e,text:t,number:a,isFirst:n===0}})})
;return t.length===0?null:y(ue,{title:N(`change.showText`),reveal:ie.value,children:y(`figure`,{class:`admin-diff`,tabIndex:0,dir:`ltr`,"aria-label":N(`change.diff`),children:[t.slice(0,B).map(({kind:e,text:t,number:n,isFirst:r},i)=>y(`div`,{class:`${e} ${r?`first`:``}`,children:[y(`span`,{"aria-hidden":`true`,children:n}),y(`span`,{children:nt[e]}),y(`code`,{children:t})]},i)),(e.truncated||t.length>B)&&y(`figcaption`,{children:N(`change.truncated`)})]})})}
var H=50
;function C({section:e,path:t,from:n,to:r,only:i}){let a=G(S(e),t)
,o={label:u(e,t),from:f(a,n),to:f(a,r)}
;if(i===`fact`||U(a)&&o.from===o.to)return N(`words.replaced`,o);if(r===void 0&&a.default===void 0)return N(`words.removed`,o);if(i===`new`||n===void 0&&a.default===void 0)return N(`words.set`,o);let s=!U(a)&&[`text`,`localized`].includes(a[`x-kind`]??``)
;return N(s?`words.changedText`:`words.changed`,o)}
function te({section:e,name:t,key:n,kind:r,from:i,to:a,secret:o}){let s=j({section:e,name:t})
;if(!n)return N(`words.entry.${r}`,{entry:s});let c=o||e===`flow`?`fact`:void 0
;return`${s} · ${C({section:e,path:n.split(`.`),from:i,to:a,only:c})}`}
function W({changes:e,count:t=e.length}){return y(`ul`,{class:`admin-words`,children:[e.slice(0,H).map((e,t)=>y(`li`,{children:te(e)},t)),t>H&&y(`li`,{children:N(`words.more`,{count:t-H})})]})}
var at=400
;function e(){let e=P()
,t=(e.applied.value?.outcome.version??-1)>=_.value&&!re.value.page
,n=e.entries.value.length>0
;return!n&&!t&&!e.lostSecrets.value?null:y(`aside`,{class:`admin-change`,id:`change`,"aria-label":N(`change.title`),children:[e.lostSecrets.value&&y(L,{kind:`warning`,children:N(`change.lostSecrets`)}),y(n?ot:st,{draft:e})]})}
function ot({draft:e}){let t=e.entries.value
,{outcome:n,entries:r}=e.lastCheck.value??{}
,i=e.intervening.value
,a=b(!1)
,o=a.value||e.hasConflicts.value
;return y(w,{children:[y(`div`,{class:`details ${o?`open`:``}`,tabIndex:0,role:`group`,"aria-label":N(`change.title`),children:[o&&y(`h2`,{children:N(`change.title`)}),n&&y(z,{outcome:{...n,errors:e.errors.value},entries:r}),o&&t.map(e=>y(lt,{entry:e},`${e.section} ${e.name}`)),i&&y(L,{children:[y(`p`,{role:`status`,children:N(`change.intervening`,{version:i.version})}),o&&y(W,{changes:i.changes})]}),o&&n&&y(V,{diff:n.diff}),T.value?y(L,{children:N(`readOnly`)}):o&&y(K,{note:e.note})]}),y(dt,{draft:e,children:y(v,{bare:!0,icon:o?tn:O,"aria-expanded":o,onClick:()=>a.value=!a.value,children:y(`b`,{children:N(`change.pending`,{count:t.length})})})})]})}
function st({draft:e}){let t=e.applied.value
,n=l(null)
;if(D(()=>{document.activeElement===document.body&&n.current?.focus()
},[t]),!t)return null;let{version:r,applied:i}=t.outcome
;return y(`div`,{class:`row wrap`,children:[y(`p`,{class:`row`,role:`status`,tabIndex:-1,ref:n,children:[y(o,{}),N(i?`change.applied`:`change.same`,{version:r})]}),y(F,{to:{page:`versions`,version:String(r)},children:N(`change.review`)})]})}
function t(){let e=P()
,t=e.applied.value
;return t?.keys.length?y(p,{title:N(`key.title`),onClose:()=>e.applied.value={...t,keys:[]},children:[y(`p`,{children:N(`key.once`)}),t.keys.map(({name:e,key:t})=>y(`div`,{class:`labelled`,children:[y(`b`,{children:e}),y(et,{text:t,label:e})]},e))]}):null}
function lt({entry:e}){let t=P()
,{section:n,name:r,base:i,values:o,conflicts:s}=e
,c=j(e)
;return y(`div`,{class:`entry`,children:[y(`div`,{class:`row`,children:[y(`h3`,{class:`grow`,children:y(F,{to:r?{section:n,name:r}:{section:n},children:N(`words.entry.${o?i?`changed`:`added`:`removed`}`,{entry:c})})}),y(v,{bare:!0,small:!0,icon:a,iconLabel:N(`change.undo`,{entry:c}),onClick:()=>t.revert(e,[])})]}),y(`ul`,{class:`admin-words`,children:le(e).slice(0,n===`flow`?1:void 0).filter(e=>!oe(n,e)).map(e=>y(`li`,{children:n===`flow`?N(`words.steps`):C({section:n,path:e,from:E(i,e),to:E(o,e),only:i?void 0:`new`})},A(e)))}),s.map(t=>y(ut,{entry:e,path:t},A(t)))]})}
function ut({entry:e,path:t}){let n=P()
,{section:r,base:i,values:a}=e
,o=t.length>0&&r!==`flow`
,s=G(S(r),t)
,c=(e,n)=>o?`${N(e)}: ${f(s,E(n,t))}`:N(e)
,l=o?u(r,t):j(e)
;return y(L,{kind:`error`,children:[y(`p`,{children:N(i?`conflict.changed`:`conflict.deleted`,{label:l})}),r===`flow`&&i&&y(`textarea`,{class:`field`,readOnly:!0,rows:6,"aria-label":N(`conflict.theirText`),value:String(i.toml)}),y(`div`,{class:`choices-of-conflict`,children:[y(v,{small:!0,onClick:()=>n.keepOwnValue(e,t),children:c(`conflict.mine`,a)}),y(v,{small:!0,onClick:()=>n.revert(e,t),children:c(`conflict.theirs`,i)})]})]})}
function dt({draft:e,children:t}){let{Icon:n,text:r,isValid:a,isIncomplete:s}=function(e){let{outcome:t,problem:n}=e.lastCheck.value??{}
;if(e.applying.value!==`no`)return{Icon:h,text:N(`change.${e.applying.value}`)};if(!e.isChecked.value)return{Icon:h,text:N(`change.checking`)};if(n)return{Icon:m,text:x(n.details)};if(e.hasConflicts.value)return{Icon:m,text:N(`change.conflicts`)};let r=e.errors.value.length
,a=t?de(t.warnings).length+t.retention.length+Number(t.removes_own_access):0
;return r>0?{Icon:m,text:N(`change.errors`,{count:r})}:t?.errors.length?{Icon:i,text:N(`change.incomplete`),isIncomplete:!0}:{Icon:o,text:a>0?N(`change.warnings`,{count:a}):N(`change.valid`),isValid:!0}}(e)
,c=b(!1)
,l=e.lastCheck.value?.outcome?.diff
,M=e.applyProblem.value
;return y(`form`,{onSubmit:t=>{t.preventDefault(),s&&(e.showsMissing.value=!0),a&&!T.value&&e.apply()
},children:[t,y(`p`,{class:`verdict soft`,role:`status`,children:[y(n,{size:`small`}),r]}),y(d,{text:M?x(M.details):``}),y(`div`,{class:`row wrap`,children:[T.value?l&&a&&y(tt,{text:rt(l),label:N(`change.diff`)}):y(v,{type:`submit`,primary:!0,disabled:!a&&!s,children:N(`change.apply`)}),y(v,{disabled:e.applying.value!==`no`,onClick:()=>{c.value&&e.discard(),c.value=!0
},onBlur:()=>c.value=!1,children:N(c.value?`change.discardAll`:`change.discard`)})]})]})}
function K({note:e}){return y(`label`,{class:`labelled`,children:[y(`span`,{class:`soft small-text`,children:N(`change.note`)}),y(`input`,{class:`field`,dir:`auto`,maxLength:at,value:e.value,onInput:({currentTarget:t})=>e.value=t.value})]})}
function q(){let e=b([])
;return{cursors:e,cursor:e.value.at(-1)}}
function J({pages:{cursors:e},next:t}){return!t&&e.value.length===0?null:y(`div`,{class:`row`,children:[y(v,{small:!0,"aria-disabled":e.value.length===0,onClick:()=>e.value=e.value.slice(0,-1),children:N(`list.previous`)}),y(`span`,{class:`soft`,role:`status`,children:N(`list.page`,{page:e.value.length+1})}),y(v,{small:!0,"aria-disabled":!t,onClick:()=>{t&&t!==e.value.at(-1)&&(e.value=[...e.value,t])
},children:N(`list.next`)})]})}
function Y({kind:e,version:t,onClose:n}){let r=b(t).peek()
,i=`POST /v1/admin/config/${e}`
,a=_.value
,o={header:{"If-Match":String(a)},timeoutMs:g}
,l=M(()=>k(s(i,{...o,query:{dry_run:!0},body:{version:r}})),String(a))
,d=b(``)
,{busy:D,error:m,run:h}=it(x)
,O=l.data.value
,v=async()=>{let e={...o.header,"Idempotency-Key":ee()}
,t={version:r,note:d.value.trim()||void 0}
,a=await k(c(i,{...o,header:e,body:t}))
;ae(a.version),n(),ce({page:`versions`,version:String(a.version)})
}
;return y(p,{title:N(`restore.${e}`,{version:r}),action:T.value?void 0:N(`change.apply`),disabled:D.value||!O||O.errors.length>0||O.version===a,error:m.value,onSubmit:()=>void h(v),onClose:n,children:[e!==`reapply`&&y(`p`,{class:`soft`,children:N(`restore.explain.${e}`)}),y(I,{resource:l,children:e=>y(w,{children:[e.version===a&&!e.errors.length&&y(`p`,{children:N(`change.same`,{version:a})}),y(W,{changes:e.changes,count:e.change_count}),y(V,{diff:e.diff}),y(z,{outcome:e})]})}),T.value?y(L,{children:N(`readOnly`)}):y(K,{note:d})]})}
var X=e=>s(`GET /v1/admin/config/versions/{version}`,{path:{version:e},timeoutMs:g})
,en=[`seed`,`apply`,`console`,`import`,`rollback`,`reapply`,`upgrade`]
;function Z(e){let t=en.find(t=>t===e)
;return t?N(`source.${t}`):e}
var Q=(e=``)=>e.replace(/^agent:/,``).replace(/^key:/,`${se(`key`)} `)
;function n(){let e=q()
,{cursor:t}=e
,n=M(()=>s(`GET /v1/admin/config/versions`,{query:{cursor:t}}),t??``,_.value)
;return y(R,{title:N(`page.versions`),children:[y(I,{resource:n,children:({versions:e})=>y(`table`,{class:`admin-table`,children:[y(`thead`,{children:y(`tr`,{children:[`version`,`time`,`author`,`source`,`note`].map(e=>y(`th`,{children:N(`versions.${e}`)},e))})}),y(`tbody`,{children:e.map(({version:e,time:t,author:n,source:r,note:i})=>y(`tr`,{children:[y(`td`,{children:[y(F,{to:{page:`versions`,version:String(e)},children:N(`versions.number`,{version:e})}),` `,e===_.value&&y(`span`,{class:`chip`,children:N(`versions.active`)})]}),y(`td`,{children:t&&ne(t)}),y(`td`,{children:Q(n)}),y(`td`,{children:Z(r)}),y(`td`,{dir:`auto`,children:i})]},e))})]})}),y(J,{pages:e,next:n.data.value?.cursor})]})}
function r({version:e}){let t=M(()=>X(e),String(e))
,n=b(null)
,r=e===_.value
,i=r?e-1:e
,a=t.data.value&&i>0&&y(w,{children:[!r&&e>1&&y(v,{small:!0,onClick:()=>n.value=`undo`,children:N(`restore.undo`,{version:e})}),y(v,{small:!0,icon:nn,onClick:()=>n.value=`rollback`,children:N(`restore.rollback`,{version:i})})]})
;return y(R,{title:N(`versions.number`,{version:e}),parent:y(F,{to:{page:`versions`},children:N(`page.versions`)}),actions:a,children:[y(I,{resource:t,children:e=>y(w,{children:[y(`p`,{class:`soft`,children:[r&&N(`versions.active`),e.time&&ct(e.time),Q(e.author),Z(e.source)].filter(Boolean).join(` · `)}),e.note&&y(`p`,{dir:`auto`,children:e.note}),y($,{detail:e}),y(W,{changes:e.changes,count:e.change_count}),y(V,{diff:e.diff})]})}),n.value&&y(Y,{kind:n.value,version:n.value===`undo`?e:i,onClose:()=>n.value=null})]})}
function $({detail:{version:e,overwritten:t}}){let n=b(!1)
;return t?.changes.length?y(L,{kind:`warning`,children:[y(`div`,{class:`admin-rows`,children:[y(`p`,{children:N(`restore.overwritten`,{version:e,versions:t.versions.map(e=>e.version).join(`, `),count:t.versions.length})}),y(W,{changes:t.changes,count:t.change_count}),y(v,{small:!0,onClick:()=>n.value=!0,children:N(`restore.reapply`)})]}),n.value&&y(Y,{kind:`reapply`,version:e,onClose:()=>n.value=!1})]}):null}
export{X as a,t as c,Q as i,e as l,r as n,J as o,n as r,q as s,$ as t,W as u};