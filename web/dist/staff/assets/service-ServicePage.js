import{Ct as e,Jn as t,Xr as n,Zr as r,dt as i,gt as a,on as o,ut as s,wn as c}from"./shared.js";import{a as l,d as u,l as d,o as f,p,t as m}from"./Fields.js";import{r as h,t as g}from"./EntryForm.js";import{a as _,t as v}from"./Link.js";import{B as y,I as b,J as x,K as S,S as C,X as w,_ as ee,a as T,at as E,nt as D,q as O}from"./words.js";import{t as k}from"./Fold.js";import{t as A}from"./Loaded.js";import{a as j,i as M,r as N}from"./NewEntry.js";import{i as P}from"./catalog.js";import{a as F,i as I,t as L}from"./edit.js";import{C as R,E as z,T as B,r as V,v as H,w as U}from"./templates.js";import{c as W,n as G,o as K,r as q,s as J}from"./Preview.js";var Y=(e,t)=>e.findIndex(e=>H(e)===`bot`&&t.includes(String(e.bot)))
,te=e=>![`queue`,`bot`,`close`].includes(H(e))&&!(`on`in e||`next`in e)&&z(e)!==`closed`
;function ne(e,t,n,r){let i=e.findIndex(e=>!te(e))
,a=i<0?e.length:i
,o=i<0||z(e[a])===`closed`?[I(e,{queue:n})]:[]
;return L(e.toSpliced(a,0,I(e,{bot:t}),...o),a,r)}
function X(e,t){let n=Y(e,t)
,r=e[n]
;if(!r)return e;let i=w(r.on,`agent`)??r.next
,a=U(e,w(r.on,`solved`))
,o=e.with(n,E({step:z(r)},`next`,i))
,s=a<=0||o.some((e,t)=>R(o,t).some(({to:e})=>e===a))||H(e[a]??{})!==`close`?o:o.toSpliced(a,1)
,c=U(s,z(r))
;return X(i!==void 0&&i!==z(s[c+1])&&i!==z(r)?s:F(s.with(c,{step:z(r)}),c),t)}
var Z={kind:`knowledge`,nick:`Assistant`,answer_within:`20s`}
;function re({name:e,...r}){let[o,s,u]=[_(),n(p),P(`bot`,`service`)]
,d={section:`flow`,name:e}
,f=o.find(d)
,m=f?.values?.toml===f?.base?.toml?void 0:f?.values?.toml
,{data:h,problem:g}=i(async()=>{let[n,r]=await Promise.all([C(d),j(o,`bot`,`answers`)])
,i=String(m??n.base?.toml??``)
;return{stored:n,newBot:r,toml:i,written:(i?await t(`POST /v1/admin/flows/{name}/convert`,{path:{name:e},body:{toml:i}}):null)?.steps??[]}},JSON.stringify([e,m,ee.value]))
;if(g.value)return c(a,{text:T(g.value.details)});if(!h.value||!u)return c(`input`,{...r.input,type:`checkbox`,class:`toggle`,disabled:!0});let{stored:y,newBot:b,toml:x,written:w}=h.value
,O={...s.inherited,...s.values}
,k=f?.values?.steps??w
;if(B(k,0)&&S(O.with_flow))return c(l,{...r});let A=u(`bot`).flatMap(e=>e.values.kind===Z.kind?[e.name]:[])
,M=Y(k,A)>=0
,N=()=>{let e=Y(w,A)>=0&&D(k,X(w,A))?w:ne(k,A[0]??b.name,String(O.queue),V(!1))
,t=M?X(k,A):e
;r.onChange(S(r.value)?void 0:r.value),A.length===0?o.put(b,Z):M&&o.revert(b,[]),o.put(y,E({toml:x},`steps`,D(t,w)?void 0:t))
}
,F=u(`service`).filter(t=>t.name!==s.name&&t.values.flow===e)
;return c(`div`,{class:`admin-rows`,children:[c(`input`,{...r.input,type:`checkbox`,class:`toggle`,checked:M,onChange:N}),c(`p`,{class:`soft small-text`,children:[W(`answers.inFlow`),` `,F.length>0&&W(`answers.shared`,{services:F.map(({title:e})=>e).join(`, `)}),` `,c(v,{to:d,children:W(`answers.open`)})]})]})}
var ie=60
;function Q(e,t){let n=N(`service`,K(e,``)).slice(0,ie)||`question`
;for(let e=1
;;e+=1){let r=e===1?n:`${n}-${e}`
;if(!t.some(e=>e.name===r))return r}}
var ae={...J,fields:function(t){let{schema:n,path:i,value:a,base:s}=t
,l=r(null)
,f=O(a).map(x)
,p=e=>O(s).find(t=>w(t,`name`)===e.name)
,h=e=>String(e.kind).toLowerCase()===`choice`
,g=(e,n)=>{let r=[...f.filter(t=>t!==e),...O(s).map(x)]
,i=!p(e)&&n.name===Q(e.label,r)?{...n,name:Q(n.label,r)}:n
;u(t,f.with(f.indexOf(e),h(i)?i:E(i,`choices`,void 0)))
}
,_=(e,n=Q(e,[...f,...O(s).map(x)]),r=`text`)=>{u(t,[...f,{name:n,label:e,kind:r}]),requestAnimationFrame(()=>l.current?.children[f.length]?.querySelector(`textarea`)?.select())
}
,v=[`email`,`phone`].filter(e=>!f.some(t=>t.name===e))
;return c(`div`,{class:`admin-rows service-questions`,ref:l,children:[f.map((e,r)=>c(d,{title:W(`question.number`,{number:r+1}),onRemove:()=>u(t,f.toSpliced(r,1)),onMoveUp:r>0?()=>u(t,f.toSpliced(r,1).toSpliced(r-1,0,e)):void 0,children:c(m,{schema:y(n),path:[...i,String(r+1)],only:b.value?void 0:[`label`,`kind`,`required`,...h(e)?[`choices`]:[]],value:e,base:p(e)??e,onChange:t=>g(e,t)})},r)),f.length<(n.maxItems??0)&&c(`div`,{class:`row wrap`,children:[c(e,{icon:o,onClick:()=>_(W(`question.new`)),children:W(`question.add`)}),v.map(t=>c(e,{icon:o,onClick:()=>_(W(`question.${t}`),t,t),children:W(`question.${t}`)},t))]})]})},hours:function(t){let i=_()
,{name:l=``}=n(p)
,{error:u,run:d}=s(T)
,m=r(t.onChange)
;m.current=t.onChange;
let h=async()=>{let e=await j(i,`hours`,l)
;i.put(e,M()),m.current(e.name),document.getElementById(t.input.id??``)?.focus()
}
;return c(`div`,{class:`admin-rows`,children:[c(f,{...t,noneLabel:W(`hours.always`)}),t.value===void 0?c(e,{icon:o,onClick:()=>void d(h),children:W(`hours.new`)}):c(se,{name:String(t.value)}),c(a,{text:u.value})]})},answer_bot:function(e){let t=n(p).values?.flow
;return t===void 0?c(l,{...e}):c(re,{...e,name:String(t)})}}
,$={section:`service_defaults`,name:``}
;function oe({stored:e,values:t}){let n=_().find($)
;return c(A,{resource:h($),children:({base:r})=>{let i={leave_message:!1,ask_rating:!1,inbox:!1,resume_by_identity:!1,...n?n.values:r}
,a={with_flow:t.leave_message??i.leave_message,...i}
;return c(`div`,{class:`service-columns`,children:[c(`div`,{children:[e.base&&c(q,{service:e.name}),c(g,{stored:e,inherited:a,controls:ae})]}),c(G,{name:e.name,values:{...a,...t}})]})}})}
function se({name:e}){let t={section:`hours`,name:e}
,n=h(t)
;return c(k,{title:W(`hours.edit`),reveal:_().find(t)!==void 0,children:[c(`p`,{class:`soft`,children:W(`hours.shared`)}),c(A,{resource:n,children:e=>c(g,{stored:e})})]})}
export{oe as default};