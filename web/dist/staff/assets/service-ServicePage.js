import{$r as e,En as t,Qr as n,Tt as r,Xn as i,cn as a,ft as o,pt as s,vt as c}from"./shared.js";import{a as l,d as u,l as d,o as f,p,t as m}from"./Fields.js";import{r as h,t as g}from"./EntryForm.js";import{a as _,t as v}from"./Link.js";import{B as y,I as b,J as x,K as S,S as C,X as w,_ as ee,a as T,at as E,nt as D,q as O}from"./words.js";import{t as k}from"./Fold.js";import{t as A}from"./Loaded.js";import{a as j,i as M,r as N}from"./NewEntry.js";import{i as P}from"./catalog.js";import{a as F,i as I,t as L}from"./edit.js";import{C as R,E as z,T as B,r as V,v as H,w as U}from"./templates.js";import{c as W,n as G,o as K,r as q,s as J}from"./Preview.js";var Y=(e,t)=>e.findIndex(e=>H(e)===`bot`&&t.includes(String(e.bot)))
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
;function re({name:e,...r}){let[a,o,u]=[_(),n(p),P(`bot`,`service`)]
,d={section:`flow`,name:e}
,f=a.find(d)
,m=f?.values?.toml===f?.base?.toml?void 0:f?.values?.toml
,{data:h,problem:g}=s(async()=>{let[t,n]=await Promise.all([C(d),j(a,`bot`,`answers`)])
,r=String(m??t.base?.toml??``)
;return{stored:t,newBot:n,toml:r,written:(r?await i(`POST /v1/admin/flows/{name}/convert`,{path:{name:e},body:{toml:r}}):null)?.steps??[]}},JSON.stringify([e,m,ee.value]))
;if(g.value)return t(c,{text:T(g.value.details)});if(!h.value||!u)return t(`input`,{...r.input,type:`checkbox`,class:`toggle`,disabled:!0});let{stored:y,newBot:b,toml:x,written:w}=h.value
,O={...o.inherited,...o.values}
,k=f?.values?.steps??w
;if(B(k,0)&&S(O.with_flow))return t(l,{...r});let A=u(`bot`).flatMap(e=>e.values.kind===Z.kind?[e.name]:[])
,M=Y(k,A)>=0
,N=()=>{let e=Y(w,A)>=0&&D(k,X(w,A))?w:ne(k,A[0]??b.name,String(O.queue),V(!1))
,t=M?X(k,A):e
;r.onChange(S(r.value)?void 0:r.value),A.length===0?a.put(b,Z):M&&a.revert(b,[]),a.put(y,E({toml:x},`steps`,D(t,w)?void 0:t))
}
,F=u(`service`).filter(t=>t.name!==o.name&&t.values.flow===e)
;return t(`div`,{class:`admin-rows`,children:[t(`input`,{...r.input,type:`checkbox`,class:`toggle`,checked:M,onChange:N}),t(`p`,{class:`soft small-text`,children:[W(`answers.inFlow`),` `,F.length>0&&W(`answers.shared`,{services:F.map(({title:e})=>e).join(`, `)}),` `,t(v,{to:d,children:W(`answers.open`)})]})]})}
var ie=60
;function Q(e,t){let n=N(`service`,K(e,``)).slice(0,ie)||`question`
;for(let e=1
;;e+=1){let r=e===1?n:`${n}-${e}`
;if(!t.some(e=>e.name===r))return r}}
var ae={...J,fields:function(n){let{schema:i,path:o,value:s,base:c}=n
,l=e(null)
,f=O(s).map(x)
,p=e=>O(c).find(t=>w(t,`name`)===e.name)
,h=e=>String(e.kind).toLowerCase()===`choice`
,g=(e,t)=>{let r=[...f.filter(t=>t!==e),...O(c).map(x)]
,i=!p(e)&&t.name===Q(e.label,r)?{...t,name:Q(t.label,r)}:t
;u(n,f.with(f.indexOf(e),h(i)?i:E(i,`choices`,void 0)))
}
,_=(e,t=Q(e,[...f,...O(c).map(x)]),r=`text`)=>{u(n,[...f,{name:t,label:e,kind:r}]),requestAnimationFrame(()=>l.current?.children[f.length]?.querySelector(`textarea`)?.select())
}
,v=[`email`,`phone`].filter(e=>!f.some(t=>t.name===e))
;return t(`div`,{class:`admin-rows service-questions`,ref:l,children:[f.map((e,r)=>t(d,{title:W(`question.number`,{number:r+1}),onRemove:()=>u(n,f.toSpliced(r,1)),onMoveUp:r>0?()=>u(n,f.toSpliced(r,1).toSpliced(r-1,0,e)):void 0,children:t(m,{schema:y(i),path:[...o,String(r+1)],only:b.value?void 0:[`label`,`kind`,`required`,...h(e)?[`choices`]:[]],value:e,base:p(e)??e,onChange:t=>g(e,t)})},r)),f.length<(i.maxItems??0)&&t(`div`,{class:`row wrap`,children:[t(r,{icon:a,onClick:()=>_(W(`question.new`)),children:W(`question.add`)}),v.map(e=>t(r,{icon:a,onClick:()=>_(W(`question.${e}`),e,e),children:W(`question.${e}`)},e))]})]})},hours:function(i){let s=_()
,{name:l=``}=n(p)
,{error:u,run:d}=o(T)
,m=e(i.onChange)
;m.current=i.onChange;
let h=async()=>{let e=await j(s,`hours`,l)
;s.put(e,M()),m.current(e.name),document.getElementById(i.input.id??``)?.focus()
}
;return t(`div`,{class:`admin-rows`,children:[t(f,{...i,noneLabel:W(`hours.always`)}),i.value===void 0?t(r,{icon:a,onClick:()=>void d(h),children:W(`hours.new`)}):t(se,{name:String(i.value)}),t(c,{text:u.value})]})},answer_bot:function(e){let r=n(p).values?.flow
;return r===void 0?t(l,{...e}):t(re,{...e,name:String(r)})}}
,$={section:`service_defaults`,name:``}
;function oe({stored:e,values:n}){let r=_().find($)
;return t(A,{resource:h($),children:({base:i})=>{let a={leave_message:!1,ask_rating:!1,inbox:!1,resume_by_identity:!1,...r?r.values:i}
,o={with_flow:n.leave_message??a.leave_message,...a}
;return t(`div`,{class:`service-columns`,children:[t(`div`,{children:[e.base&&t(q,{service:e.name}),t(g,{stored:e,inherited:o,controls:ae})]}),t(G,{name:e.name,values:{...o,...n}})]})}})}
function se({name:e}){let n={section:`hours`,name:e}
,r=h(n)
;return t(k,{title:W(`hours.edit`),reveal:_().find(n)!==void 0,children:[t(`p`,{class:`soft`,children:W(`hours.shared`)}),t(A,{resource:r,children:e=>t(g,{stored:e})})]})}
export{oe as default};