import{Hr as e,Qt as t,Vr as n,gn as r,gt as i,it as a,lt as o,rt as s,zn as c}from"./shared.js";import{a as l,d as u,l as d,o as f,p,t as m}from"./Fields.js";import{r as h,t as g}from"./EntryForm.js";import{a as _,t as v}from"./Link.js";import{B as y,I as b,J as x,K as S,S as C,X as w,_ as ee,a as T,at as E,nt as D,q as O}from"./words.js";import{t as k}from"./Fold.js";import{t as A}from"./Loaded.js";import{a as j,i as M,r as N}from"./NewEntry.js";import{i as P}from"./catalog.js";import{a as F,i as I,t as L}from"./edit.js";import{C as R,E as z,T as B,r as V,v as H,w as U}from"./templates.js";import{c as W,n as G,o as K,r as q,s as J}from"./Preview.js";var Y=(e,t)=>e.findIndex(e=>H(e)===`bot`&&t.includes(String(e.bot)))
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
;function re({name:e,...t}){let[i,s,u]=[_(),n(p),P(`bot`,`service`)]
,d={section:`flow`,name:e}
,f=i.find(d)
,m=f?.values?.toml===f?.base?.toml?void 0:f?.values?.toml
,{data:h,problem:g}=a(async()=>{let[t,n]=await Promise.all([C(d),j(i,`bot`,`answers`)])
,r=String(m??t.base?.toml??``)
;return{stored:t,newBot:n,toml:r,written:(r?await c(`POST /v1/admin/flows/{name}/convert`,{path:{name:e},body:{toml:r}}):null)?.steps??[]}},JSON.stringify([e,m,ee.value]))
;if(g.value)return r(o,{text:T(g.value.details)});if(!h.value||!u)return r(`input`,{...t.input,type:`checkbox`,class:`toggle`,disabled:!0});let{stored:y,newBot:b,toml:x,written:w}=h.value
,O={...s.inherited,...s.values}
,k=f?.values?.steps??w
;if(B(k,0)&&S(O.with_flow))return r(l,{...t});let A=u(`bot`).flatMap(e=>e.values.kind===Z.kind?[e.name]:[])
,M=Y(k,A)>=0
,N=()=>{let e=Y(w,A)>=0&&D(k,X(w,A))?w:ne(k,A[0]??b.name,String(O.queue),V(!1))
,n=M?X(k,A):e
;t.onChange(S(t.value)?void 0:t.value),A.length===0?i.put(b,Z):M&&i.revert(b,[]),i.put(y,E({toml:x},`steps`,D(n,w)?void 0:n))
}
,F=u(`service`).filter(t=>t.name!==s.name&&t.values.flow===e)
;return r(`div`,{class:`admin-rows`,children:[r(`input`,{...t.input,type:`checkbox`,class:`toggle`,checked:M,onChange:N}),r(`p`,{class:`soft small-text`,children:[W(`answers.inFlow`),` `,F.length>0&&W(`answers.shared`,{services:F.map(({title:e})=>e).join(`, `)}),` `,r(v,{to:d,children:W(`answers.open`)})]})]})}
var ie=60
;function Q(e,t){let n=N(`service`,K(e,``)).slice(0,ie)||`question`
;for(let e=1
;;e+=1){let r=e===1?n:`${n}-${e}`
;if(!t.some(e=>e.name===r))return r}}
var ae={...J,fields:function(n){let{schema:a,path:o,value:s,base:c}=n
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
;return r(`div`,{class:`admin-rows service-questions`,ref:l,children:[f.map((e,t)=>r(d,{title:W(`question.number`,{number:t+1}),onRemove:()=>u(n,f.toSpliced(t,1)),onMoveUp:t>0?()=>u(n,f.toSpliced(t,1).toSpliced(t-1,0,e)):void 0,children:r(m,{schema:y(a),path:[...o,String(t+1)],only:b.value?void 0:[`label`,`kind`,`required`,...h(e)?[`choices`]:[]],value:e,base:p(e)??e,onChange:t=>g(e,t)})},t)),f.length<(a.maxItems??0)&&r(`div`,{class:`row wrap`,children:[r(i,{icon:t,onClick:()=>_(W(`question.new`)),children:W(`question.add`)}),v.map(e=>r(i,{icon:t,onClick:()=>_(W(`question.${e}`),e,e),children:W(`question.${e}`)},e))]})]})},hours:function(a){let c=_()
,{name:l=``}=n(p)
,{error:u,run:d}=s(T)
,m=e(a.onChange)
;m.current=a.onChange;
let h=async()=>{let e=await j(c,`hours`,l)
;c.put(e,M()),m.current(e.name),document.getElementById(a.input.id??``)?.focus()
}
;return r(`div`,{class:`admin-rows`,children:[r(f,{...a,noneLabel:W(`hours.always`)}),a.value===void 0?r(i,{icon:t,onClick:()=>void d(h),children:W(`hours.new`)}):r(se,{name:String(a.value)}),r(o,{text:u.value})]})},answer_bot:function(e){let t=n(p).values?.flow
;return t===void 0?r(l,{...e}):r(re,{...e,name:String(t)})}}
,$={section:`service_defaults`,name:``}
;function oe({stored:e,values:t}){let n=_().find($)
;return r(A,{resource:h($),children:({base:i})=>{let a={leave_message:!1,ask_rating:!1,inbox:!1,resume_by_identity:!1,...n?n.values:i}
,o={with_flow:t.leave_message??a.leave_message,...a}
;return r(`div`,{class:`service-columns`,children:[r(`div`,{children:[e.base&&r(q,{service:e.name}),r(g,{stored:e,inherited:o,controls:ae})]}),r(G,{name:e.name,values:{...o,...t}})]})}})}
function se({name:e}){let t={section:`hours`,name:e}
,n=h(t)
;return r(k,{title:W(`hours.edit`),reveal:_().find(t)!==void 0,children:[r(`p`,{class:`soft`,children:W(`hours.shared`)}),r(A,{resource:n,children:e=>r(g,{stored:e})})]})}
export{oe as default};