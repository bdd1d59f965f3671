import{Gt as e,Mr as t,X as n,Z as r,jr as i,kn as a,ln as o,lt as s,nt as c}from"./shared.js";import{a as l,d as u,l as d,o as f,p,t as m}from"./Fields.js";import{r as h,t as g}from"./EntryForm.js";import{a as _,t as v}from"./Link.js";import{B as y,I as b,J as x,K as S,S as C,X as w,_ as ee,a as T,at as E,nt as D,q as O}from"./words.js";import{t as k}from"./Fold.js";import{t as A}from"./Loaded.js";import{a as j,i as M,r as N}from"./NewEntry.js";import{i as P}from"./catalog.js";import{a as F,i as I,t as L}from"./edit.js";import{C as R,E as z,T as B,r as V,v as H,w as U}from"./templates.js";import{c as W,n as G,o as K,r as q,s as J}from"./Preview.js";var Y=(e,t)=>e.findIndex(e=>H(e)===`bot`&&t.includes(String(e.bot)))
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
;function re({name:e,...t}){let[n,s,u]=[_(),i(p),P(`bot`,`service`)]
,d={section:`flow`,name:e}
,f=n.find(d)
,m=f?.values?.toml===f?.base?.toml?void 0:f?.values?.toml
,{data:h,problem:g}=r(async()=>{let[t,r]=await Promise.all([C(d),j(n,`bot`,`answers`)])
,i=String(m??t.base?.toml??``)
;return{stored:t,newBot:r,toml:i,written:(i?await a(`POST /v1/admin/flows/{name}/convert`,{path:{name:e},body:{toml:i}}):null)?.steps??[]}},JSON.stringify([e,m,ee.value]))
;if(g.value)return o(c,{text:T(g.value.details)});if(!h.value||!u)return o(`input`,{...t.input,type:`checkbox`,class:`toggle`,disabled:!0});let{stored:y,newBot:b,toml:x,written:w}=h.value
,O={...s.inherited,...s.values}
,k=f?.values?.steps??w
;if(B(k,0)&&S(O.with_flow))return o(l,{...t});let A=u(`bot`).flatMap(e=>e.values.kind===Z.kind?[e.name]:[])
,M=Y(k,A)>=0
,N=()=>{let e=Y(w,A)>=0&&D(k,X(w,A))?w:ne(k,A[0]??b.name,String(O.queue),V(!1))
,r=M?X(k,A):e
;t.onChange(S(t.value)?void 0:t.value),A.length===0?n.put(b,Z):M&&n.revert(b,[]),n.put(y,E({toml:x},`steps`,D(r,w)?void 0:r))
}
,F=u(`service`).filter(t=>t.name!==s.name&&t.values.flow===e)
;return o(`div`,{class:`admin-rows`,children:[o(`input`,{...t.input,type:`checkbox`,class:`toggle`,checked:M,onChange:N}),o(`p`,{class:`soft small-text`,children:[W(`answers.inFlow`),` `,F.length>0&&W(`answers.shared`,{services:F.map(({title:e})=>e).join(`, `)}),` `,o(v,{to:d,children:W(`answers.open`)})]})]})}
var ie=60
;function Q(e,t){let n=N(`service`,K(e,``)).slice(0,ie)||`question`
;for(let e=1
;;e+=1){let r=e===1?n:`${n}-${e}`
;if(!t.some(e=>e.name===r))return r}}
var ae={...J,fields:function(n){let{schema:r,path:i,value:a,base:c}=n
,l=t(null)
,f=O(a).map(x)
,p=e=>O(c).find(t=>w(t,`name`)===e.name)
,h=e=>String(e.kind).toLowerCase()===`choice`
,g=(e,t)=>{let r=[...f.filter(t=>t!==e),...O(c).map(x)]
,i=!p(e)&&t.name===Q(e.label,r)?{...t,name:Q(t.label,r)}:t
;u(n,f.with(f.indexOf(e),h(i)?i:E(i,`choices`,void 0)))
}
,_=(e,t=Q(e,[...f,...O(c).map(x)]),r=`text`)=>{u(n,[...f,{name:t,label:e,kind:r}]),requestAnimationFrame(()=>l.current?.children[f.length]?.querySelector(`textarea`)?.select())
}
,v=[`email`,`phone`].filter(e=>!f.some(t=>t.name===e))
;return o(`div`,{class:`admin-rows service-questions`,ref:l,children:[f.map((e,t)=>o(d,{title:W(`question.number`,{number:t+1}),onRemove:()=>u(n,f.toSpliced(t,1)),onMoveUp:t>0?()=>u(n,f.toSpliced(t,1).toSpliced(t-1,0,e)):void 0,children:o(m,{schema:y(r),path:[...i,String(t+1)],only:b.value?void 0:[`label`,`kind`,`required`,...h(e)?[`choices`]:[]],value:e,base:p(e)??e,onChange:t=>g(e,t)})},t)),f.length<(r.maxItems??0)&&o(`div`,{class:`row wrap`,children:[o(s,{icon:e,onClick:()=>_(W(`question.new`)),children:W(`question.add`)}),v.map(t=>o(s,{icon:e,onClick:()=>_(W(`question.${t}`),t,t),children:W(`question.${t}`)},t))]})]})},hours:function(r){let a=_()
,{name:l=``}=i(p)
,{error:u,run:d}=n(T)
,m=t(r.onChange)
;m.current=r.onChange;
let h=async()=>{let e=await j(a,`hours`,l)
;a.put(e,M()),m.current(e.name),document.getElementById(r.input.id??``)?.focus()
}
;return o(`div`,{class:`admin-rows`,children:[o(f,{...r,noneLabel:W(`hours.always`)}),r.value===void 0?o(s,{icon:e,onClick:()=>void d(h),children:W(`hours.new`)}):o(se,{name:String(r.value)}),o(c,{text:u.value})]})},answer_bot:function(e){let t=i(p).values?.flow
;return t===void 0?o(l,{...e}):o(re,{...e,name:String(t)})}}
,$={section:`service_defaults`,name:``}
;function oe({stored:e,values:t}){let n=_().find($)
;return o(A,{resource:h($),children:({base:r})=>{let i={leave_message:!1,ask_rating:!1,inbox:!1,resume_by_identity:!1,...n?n.values:r}
,a={with_flow:t.leave_message??i.leave_message,...i}
;return o(`div`,{class:`service-columns`,children:[o(`div`,{children:[e.base&&o(q,{service:e.name}),o(g,{stored:e,inherited:a,controls:ae})]}),o(G,{name:e.name,values:{...a,...t}})]})}})}
function se({name:e}){let t={section:`hours`,name:e}
,n=h(t)
;return o(k,{title:W(`hours.edit`),reveal:_().find(t)!==void 0,children:[o(`p`,{class:`soft`,children:W(`hours.shared`)}),o(A,{resource:n,children:e=>o(g,{stored:e})})]})}
export{oe as default};