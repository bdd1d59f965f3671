import{Jn as e,Tn as t,Tt as n,Xr as r,Zr as i,ft as a,pt as o,sn as s,vt as c}from"./shared.js";import{a as l,d as u,l as d,o as f,p,t as m}from"./Fields.js";import{r as h,t as g}from"./EntryForm.js";import{a as _,t as v}from"./Link.js";import{B as y,I as b,J as x,K as S,S as C,X as w,_ as ee,a as T,at as E,nt as D,q as O}from"./words.js";import{t as k}from"./Fold.js";import{t as A}from"./Loaded.js";import{a as j,i as M,r as N}from"./NewEntry.js";import{i as P}from"./catalog.js";import{a as F,i as I,t as L}from"./edit.js";import{C as R,E as z,T as B,r as V,v as H,w as U}from"./templates.js";import{c as W,n as G,o as K,r as q,s as J}from"./Preview.js";var Y=(e,t)=>e.findIndex(e=>H(e)===`bot`&&t.includes(String(e.bot)))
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
;function re({name:n,...i}){let[a,s,u]=[_(),r(p),P(`bot`,`service`)]
,d={section:`flow`,name:n}
,f=a.find(d)
,m=f?.values?.toml===f?.base?.toml?void 0:f?.values?.toml
,{data:h,problem:g}=o(async()=>{let[t,r]=await Promise.all([C(d),j(a,`bot`,`answers`)])
,i=String(m??t.base?.toml??``)
;return{stored:t,newBot:r,toml:i,written:(i?await e(`POST /v1/admin/flows/{name}/convert`,{path:{name:n},body:{toml:i}}):null)?.steps??[]}},JSON.stringify([n,m,ee.value]))
;if(g.value)return t(c,{text:T(g.value.details)});if(!h.value||!u)return t(`input`,{...i.input,type:`checkbox`,class:`toggle`,disabled:!0});let{stored:y,newBot:b,toml:x,written:w}=h.value
,O={...s.inherited,...s.values}
,k=f?.values?.steps??w
;if(B(k,0)&&S(O.with_flow))return t(l,{...i});let A=u(`bot`).flatMap(e=>e.values.kind===Z.kind?[e.name]:[])
,M=Y(k,A)>=0
,N=()=>{let e=Y(w,A)>=0&&D(k,X(w,A))?w:ne(k,A[0]??b.name,String(O.queue),V(!1))
,t=M?X(k,A):e
;i.onChange(S(i.value)?void 0:i.value),A.length===0?a.put(b,Z):M&&a.revert(b,[]),a.put(y,E({toml:x},`steps`,D(t,w)?void 0:t))
}
,F=u(`service`).filter(e=>e.name!==s.name&&e.values.flow===n)
;return t(`div`,{class:`admin-rows`,children:[t(`input`,{...i.input,type:`checkbox`,class:`toggle`,checked:M,onChange:N}),t(`p`,{class:`soft small-text`,children:[W(`answers.inFlow`),` `,F.length>0&&W(`answers.shared`,{services:F.map(({title:e})=>e).join(`, `)}),` `,t(v,{to:d,children:W(`answers.open`)})]})]})}
var ie=60
;function Q(e,t){let n=N(`service`,K(e,``)).slice(0,ie)||`question`
;for(let e=1
;;e+=1){let r=e===1?n:`${n}-${e}`
;if(!t.some(e=>e.name===r))return r}}
var ae={...J,fields:function(e){let{schema:r,path:a,value:o,base:c}=e
,l=i(null)
,f=O(o).map(x)
,p=e=>O(c).find(t=>w(t,`name`)===e.name)
,h=e=>String(e.kind).toLowerCase()===`choice`
,g=(t,n)=>{let r=[...f.filter(e=>e!==t),...O(c).map(x)]
,i=!p(t)&&n.name===Q(t.label,r)?{...n,name:Q(n.label,r)}:n
;u(e,f.with(f.indexOf(t),h(i)?i:E(i,`choices`,void 0)))
}
,_=(t,n=Q(t,[...f,...O(c).map(x)]),r=`text`)=>{u(e,[...f,{name:n,label:t,kind:r}]),requestAnimationFrame(()=>l.current?.children[f.length]?.querySelector(`textarea`)?.select())
}
,v=[`email`,`phone`].filter(e=>!f.some(t=>t.name===e))
;return t(`div`,{class:`admin-rows service-questions`,ref:l,children:[f.map((n,i)=>t(d,{title:W(`question.number`,{number:i+1}),onRemove:()=>u(e,f.toSpliced(i,1)),onMoveUp:i>0?()=>u(e,f.toSpliced(i,1).toSpliced(i-1,0,n)):void 0,children:t(m,{schema:y(r),path:[...a,String(i+1)],only:b.value?void 0:[`label`,`kind`,`required`,...h(n)?[`choices`]:[]],value:n,base:p(n)??n,onChange:e=>g(n,e)})},i)),f.length<(r.maxItems??0)&&t(`div`,{class:`row wrap`,children:[t(n,{icon:s,onClick:()=>_(W(`question.new`)),children:W(`question.add`)}),v.map(e=>t(n,{icon:s,onClick:()=>_(W(`question.${e}`),e,e),children:W(`question.${e}`)},e))]})]})},hours:function(e){let o=_()
,{name:l=``}=r(p)
,{error:u,run:d}=a(T)
,m=i(e.onChange)
;m.current=e.onChange;
let h=async()=>{let t=await j(o,`hours`,l)
;o.put(t,M()),m.current(t.name),document.getElementById(e.input.id??``)?.focus()
}
;return t(`div`,{class:`admin-rows`,children:[t(f,{...e,noneLabel:W(`hours.always`)}),e.value===void 0?t(n,{icon:s,onClick:()=>void d(h),children:W(`hours.new`)}):t(se,{name:String(e.value)}),t(c,{text:u.value})]})},answer_bot:function(e){let n=r(p).values?.flow
;return n===void 0?t(l,{...e}):t(re,{...e,name:String(n)})}}
,$={section:`service_defaults`,name:``}
;function oe({stored:e,values:n}){let r=_().find($)
;return t(A,{resource:h($),children:({base:i})=>{let a={leave_message:!1,ask_rating:!1,inbox:!1,resume_by_identity:!1,...r?r.values:i}
,o={with_flow:n.leave_message??a.leave_message,...a}
;return t(`div`,{class:`service-columns`,children:[t(`div`,{children:[e.base&&t(q,{service:e.name}),t(g,{stored:e,inherited:o,controls:ae})]}),t(G,{name:e.name,values:{...o,...n}})]})}})}
function se({name:e}){let n={section:`hours`,name:e}
,r=h(n)
;return t(k,{title:W(`hours.edit`),reveal:_().find(n)!==void 0,children:[t(`p`,{class:`soft`,children:W(`hours.shared`)}),t(A,{resource:r,children:e=>t(g,{stored:e})})]})}
export{oe as default};