import{En as e,Tt as t,Zn as n,ai as r,cn as i,ft as a,oi as o,pt as s,vt as c}from"./shared.js";import{a as l,h as u,o as d,p as f,t as p,u as m}from"./Fields.js";import{r as h,t as g}from"./EntryForm.js";import{a as _,t as v}from"./Link.js";import{B as y,I as b,J as x,K as S,S as C,X as w,_ as ee,a as T,at as E,nt as D,q as O}from"./words.js";import{t as k}from"./Fold.js";import{t as A}from"./Loaded.js";import{i as j,r as M}from"./NewEntry.js";import{i as N}from"./catalog.js";import{a as P,i as F,t as I}from"./edit.js";import{C as L,E as R,T as z,r as B,v as V,w as H}from"./templates.js";import{c as U,n as W,o as G,r as K,s as q}from"./Preview.js";import{t as te}from"./name.js";var J=(e,t)=>e.findIndex(e=>V(e)===`bot`&&t.includes(String(e.bot)))
,ne=e=>![`queue`,`bot`,`close`].includes(V(e))&&!(`on`in e||`next`in e)&&R(e)!==`closed`
;function re(e,t,n,r){let i=e.findIndex(e=>!ne(e))
,a=i<0?e.length:i
,o=i<0||R(e[a])===`closed`?[F(e,{queue:n})]:[]
;return I(e.toSpliced(a,0,F(e,{bot:t}),...o),a,r)}
function Y(e,t){let n=J(e,t)
,r=e[n]
;if(!r)return e;let i=w(r.on,`agent`)??r.next
,a=H(e,w(r.on,`solved`))
,o=e.with(n,E({step:R(r)},`next`,i))
,s=a<=0||o.some((e,t)=>L(o,t).some(({to:e})=>e===a))||V(e[a]??{})!==`close`?o:o.toSpliced(a,1)
,c=H(s,R(r))
;return Y(i!==void 0&&i!==R(s[c+1])&&i!==R(r)?s:P(s.with(c,{step:R(r)}),c),t)}
var X={kind:`knowledge`,nick:`Assistant`,answer_within:`20s`}
;function ie({name:t,...i}){let[a,o,d]=[_(),r(u),N(`bot`,`service`)]
,f={section:`flow`,name:t}
,p=a.find(f)
,m=p?.values?.toml===p?.base?.toml?void 0:p?.values?.toml
,{data:h,problem:g}=s(async()=>{let[e,r]=await Promise.all([C(f),j(a,`bot`,`answers`)])
,i=String(m??e.base?.toml??``)
;return{stored:e,newBot:r,toml:i,written:(i?await n(`POST /v1/admin/flows/{name}/convert`,{path:{name:t},body:{toml:i}}):null)?.steps??[]}},JSON.stringify([t,m,ee.value]))
;if(g.value)return e(c,{text:T(g.value.details)});if(!h.value||!d)return e(`input`,{...i.input,type:`checkbox`,class:`toggle`,disabled:!0});let{stored:y,newBot:b,toml:x,written:w}=h.value
,O={...o.inherited,...o.values}
,k=p?.values?.steps??w
;if(z(k,0)&&S(O.with_flow))return e(l,{...i});let A=d(`bot`).flatMap(e=>e.values.kind===X.kind?[e.name]:[])
,M=J(k,A)>=0
,P=()=>{let e=J(w,A)>=0&&D(k,Y(w,A))?w:re(k,A[0]??b.name,String(O.queue),B(!1))
,t=M?Y(k,A):e
;i.onChange(S(i.value)?void 0:i.value),A.length===0?a.put(b,X):M&&a.revert(b,[]),a.put(y,E({toml:x},`steps`,D(t,w)?void 0:t))
}
,F=d(`service`).filter(e=>e.name!==o.name&&e.values.flow===t)
;return e(`div`,{class:`admin-rows`,children:[e(`input`,{...i.input,type:`checkbox`,class:`toggle`,checked:M,onChange:P}),e(`p`,{class:`soft small-text`,children:[U(`answers.inFlow`),` `,F.length>0&&U(`answers.shared`,{services:F.map(({title:e})=>e).join(`, `)}),` `,e(v,{to:f,children:U(`answers.open`)})]})]})}
var ae=60
;function Z(e,t){let n=te(`service`,G(e,``)).slice(0,ae)||`question`
;for(let e=1
;;e+=1){let r=e===1?n:`${n}-${e}`
;if(!t.some(e=>e.name===r))return r}}
var Q={...q,fields:function(n){let{schema:r,path:a,value:s,base:c}=n
,l=o(null)
,u=O(s).map(x)
,d=e=>O(c).find(t=>w(t,`name`)===e.name)
,h=e=>String(e.kind).toLowerCase()===`choice`
,g=(e,t)=>{let r=[...u.filter(t=>t!==e),...O(c).map(x)]
,i=!d(e)&&t.name===Z(e.label,r)?{...t,name:Z(t.label,r)}:t
;f(n,u.with(u.indexOf(e),h(i)?i:E(i,`choices`,void 0)))
}
,_=(e,t=Z(e,[...u,...O(c).map(x)]),r=`text`)=>{f(n,[...u,{name:t,label:e,kind:r}]),requestAnimationFrame(()=>l.current?.children[u.length]?.querySelector(`textarea`)?.select())
}
,v=[`email`,`phone`].filter(e=>!u.some(t=>t.name===e))
;return e(`div`,{class:`admin-rows service-questions`,ref:l,children:[u.map((t,i)=>e(m,{title:U(`question.number`,{number:i+1}),onRemove:()=>f(n,u.toSpliced(i,1)),onMoveUp:i>0?()=>f(n,u.toSpliced(i,1).toSpliced(i-1,0,t)):void 0,children:e(p,{schema:y(r),path:[...a,String(i+1)],only:b.value?void 0:[`label`,`kind`,`required`,...h(t)?[`choices`]:[]],value:t,base:d(t)??t,onChange:e=>g(t,e)})},i)),u.length<(r.maxItems??0)&&e(`div`,{class:`row wrap`,children:[e(t,{icon:i,onClick:()=>_(U(`question.new`)),children:U(`question.add`)}),v.map(n=>e(t,{icon:i,onClick:()=>_(U(`question.${n}`),n,n),children:U(`question.${n}`)},n))]})]})},hours:function(n){let s=_()
,{name:l=``}=r(u)
,{error:f,run:p}=a(T)
,m=o(n.onChange)
;m.current=n.onChange;
let h=async()=>{let e=await j(s,`hours`,l)
;s.put(e,M()),m.current(e.name),document.getElementById(n.input.id??``)?.focus()
}
;return e(`div`,{class:`admin-rows`,children:[e(d,{...n,noneLabel:U(`hours.always`)}),n.value===void 0?e(t,{icon:i,onClick:()=>void p(h),children:U(`hours.new`)}):e(se,{name:String(n.value)}),e(c,{text:f.value})]})},answer_bot:function(t){let n=r(u).values?.flow
;return n===void 0?e(l,{...t}):e(ie,{...t,name:String(n)})}}
,$={section:`service_defaults`,name:``}
;function oe({stored:t,values:n,only:r}){let i=_().find($)
;return e(A,{resource:h($),children:({base:a})=>{let o={leave_message:!1,ask_rating:!1,inbox:!1,resume_by_identity:!1,announce_bots:!1,...i?i.values:a}
,s={with_flow:n.leave_message??o.leave_message,...o}
;return r?e(g,{stored:t,only:r,inherited:s,controls:Q}):e(`div`,{class:`service-columns`,children:[e(`div`,{children:[t.base&&e(K,{service:t.name}),e(g,{stored:t,inherited:s,controls:Q})]}),e(W,{name:t.name,values:{...s,...n}})]})}})}
function se({name:t}){let n={section:`hours`,name:t}
,r=h(n)
;return e(k,{title:U(`hours.edit`),reveal:_().find(n)!==void 0,children:[e(`p`,{class:`soft`,children:U(`hours.shared`)}),e(A,{resource:r,children:t=>e(g,{stored:t})})]})}
export{oe as default};