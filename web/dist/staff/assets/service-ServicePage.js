import{En as e,Tt as t,Zn as n,ai as r,cn as i,ft as a,oi as o,pt as s,vt as c}from"./shared.js";import{a as l,h as u,o as d,p as f,t as p,u as m}from"./Fields.js";import{r as h,t as g}from"./EntryForm.js";import{J as _,L as v,M as y,S as b,V as x,Y as S,Z as C,_ as w,a as T,ot as E,q as D,rt as O}from"./words.js";import{a as k,t as A}from"./Link.js";import{t as j}from"./Fold.js";import{t as M}from"./Loaded.js";import{i as N,r as P}from"./NewEntry.js";import{i as F}from"./catalog.js";import{a as I,i as L,t as R}from"./edit.js";import{C as z,E as B,T as V,r as H,v as U,w as W}from"./templates.js";import{c as G,n as K,o as q,r as ee,s as te}from"./Preview.js";import{t as ne}from"./name.js";var J=(e,t)=>e.findIndex(e=>U(e)===`bot`&&t.includes(String(e.bot)))
,re=e=>![`queue`,`bot`,`close`].includes(U(e))&&!(`on`in e||`next`in e)&&B(e)!==`closed`
;function ie(e,t,n,r){let i=e.findIndex(e=>!re(e))
,a=i<0?e.length:i
,o=i<0||B(e[a])===`closed`?[L(e,{queue:n})]:[]
;return R(e.toSpliced(a,0,L(e,{bot:t}),...o),a,r)}
function Y(e,t){let n=J(e,t)
,r=e[n]
;if(!r)return e;let i=C(r.on,`agent`)??r.next
,a=W(e,C(r.on,`solved`))
,o=e.with(n,E({step:B(r)},`next`,i))
,s=a<=0||o.some((e,t)=>z(o,t).some(({to:e})=>e===a))||U(e[a]??{})!==`close`?o:o.toSpliced(a,1)
,c=W(s,B(r))
;return Y(i!==void 0&&i!==B(s[c+1])&&i!==B(r)?s:I(s.with(c,{step:B(r)}),c),t)}
var X={kind:`knowledge`,nick:`Assistant`,answer_within:`20s`}
;function ae({name:t,...i}){let[a,o,d]=[k(),r(u),F(`bot`,`service`)]
,f={section:`flow`,name:t}
,p=a.find(f)
,m=p?.values?.toml===p?.base?.toml?void 0:p?.values?.toml
,{data:h,problem:g}=s(async()=>{let[e,r]=await Promise.all([b(f),N(a,`bot`,`answers`)])
,i=String(m??e.base?.toml??``)
;return{stored:e,newBot:r,toml:i,written:(i?await n(`POST /v1/admin/flows/{name}/convert`,{path:{name:t},body:{toml:i}}):null)?.steps??[]}},JSON.stringify([t,m,w.value]))
;if(g.value)return e(c,{text:T(g.value.details)});if(!h.value||!d)return e(`input`,{...i.input,type:`checkbox`,class:`toggle`,disabled:!0});let{stored:_,newBot:v,toml:y,written:x}=h.value
,S={...o.inherited,...o.values}
,C=p?.values?.steps??x
;if(V(C,0)&&D(S.with_flow))return e(l,{...i});let j=d(`bot`).flatMap(e=>e.values.kind===X.kind?[e.name]:[])
,M=J(C,j)>=0
,P=()=>{let e=J(x,j)>=0&&O(C,Y(x,j))?x:ie(C,j[0]??v.name,String(S.queue),H(!1))
,t=M?Y(C,j):e
;i.onChange(D(i.value)?void 0:i.value),j.length===0?a.put(v,X):M&&a.revert(v,[]),a.put(_,E({toml:y},`steps`,O(t,x)?void 0:t))
}
,I=d(`service`).filter(e=>e.name!==o.name&&e.values.flow===t)
;return e(`div`,{class:`admin-rows`,children:[e(`input`,{...i.input,type:`checkbox`,class:`toggle`,checked:M,onChange:P}),e(`p`,{class:`soft small-text`,children:[G(`answers.inFlow`),` `,I.length>0&&G(`answers.shared`,{services:I.map(({title:e})=>e).join(`, `)}),` `,e(A,{to:f,children:G(`answers.open`)})]})]})}
var oe=60
;function Z(e,t){let n=ne(`service`,q(e,``)).slice(0,oe)||`question`
;for(let e=1
;;e+=1){let r=e===1?n:`${n}-${e}`
;if(!t.some(e=>e.name===r))return r}}
var Q={...te,fields:function(n){let{schema:r,path:a,value:s,base:c}=n
,l=o(null)
,u=_(s).map(S)
,d=e=>_(c).find(t=>C(t,`name`)===e.name)
,h=e=>String(e.kind).toLowerCase()===`choice`
,g=(e,t)=>{let r=[...u.filter(t=>t!==e),..._(c).map(S)]
,i=!d(e)&&t.name===Z(e.label,r)?{...t,name:Z(t.label,r)}:t
;f(n,u.with(u.indexOf(e),h(i)?i:E(i,`choices`,void 0)))
}
,y=(e,t=Z(e,[...u,..._(c).map(S)]),r=`text`)=>{f(n,[...u,{name:t,label:e,kind:r}]),requestAnimationFrame(()=>l.current?.children[u.length]?.querySelector(`textarea`)?.select())
}
,b=[`email`,`phone`].filter(e=>!u.some(t=>t.name===e))
;return e(`div`,{class:`admin-rows service-questions`,ref:l,children:[u.map((t,i)=>e(m,{title:G(`question.number`,{number:i+1}),onRemove:()=>f(n,u.toSpliced(i,1)),onMoveUp:i>0?()=>f(n,u.toSpliced(i,1).toSpliced(i-1,0,t)):void 0,children:e(p,{schema:x(r),path:[...a,String(i+1)],only:v.value?void 0:[`label`,`kind`,`required`,...h(t)?[`choices`]:[]],value:t,base:d(t)??t,onChange:e=>g(t,e)})},i)),u.length<(r.maxItems??0)&&e(`div`,{class:`row wrap`,children:[e(t,{icon:i,onClick:()=>y(G(`question.new`)),children:G(`question.add`)}),b.map(n=>e(t,{icon:i,onClick:()=>y(G(`question.${n}`),n,n),children:G(`question.${n}`)},n))]})]})},hours:function(n){let s=k()
,{name:l=``}=r(u)
,{error:f,run:p}=a(T)
,m=o(n.onChange)
;m.current=n.onChange;
let h=async()=>{let e=await N(s,`hours`,l)
;s.put(e,P()),m.current(e.name),document.getElementById(n.input.id??``)?.focus()
}
;return e(`div`,{class:`admin-rows`,children:[e(d,{...n,noneLabel:G(`hours.always`)}),n.value===void 0?e(t,{icon:i,onClick:()=>void p(h),children:G(`hours.new`)}):e(ce,{name:String(n.value)}),e(c,{text:f.value})]})},answer_bot:function(t){let n=r(u).values?.flow
;return n===void 0?e(l,{...t}):e(ae,{...t,name:String(n)})}}
,$={section:`service_defaults`,name:``}
;function se({stored:t,values:n,only:r}){let i=k().find($)
;return e(M,{resource:h($),children:({base:a})=>{let o={leave_message:!1,ask_rating:!1,inbox:!1,resume_by_identity:!1,announce_bots:y.value.announce_bots,...i?i.values:a}
,s={with_flow:n.leave_message??o.leave_message,...o}
;return r?e(g,{stored:t,only:r,inherited:s,controls:Q}):e(`div`,{class:`service-columns`,children:[e(`div`,{children:[t.base&&e(ee,{service:t.name}),e(g,{stored:t,inherited:s,controls:Q})]}),e(K,{name:t.name,values:{...s,...n}})]})}})}
function ce({name:t}){let n={section:`hours`,name:t}
,r=h(n)
;return e(j,{title:G(`hours.edit`),reveal:k().find(n)!==void 0,children:[e(`p`,{class:`soft`,children:G(`hours.shared`)}),e(M,{resource:r,children:t=>e(g,{stored:t})})]})}
export{se as default};