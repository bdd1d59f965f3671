import{En as e,Jn as t,Tt as n,cn as r,ft as i,ni as a,pt as o,ri as s,vt as c}from"./shared.js";import{a as l,h as u,o as d,p as f,t as p,u as m}from"./Fields.js";import{r as h,t as g}from"./EntryForm.js";import{C as _,J as v,L as y,V as b,Y as x,Z as S,_ as C,a as w,k as T,ot as E,q as D,rt as O,x as k}from"./words.js";import{a as A,t as j}from"./Link.js";import{t as M}from"./Fold.js";import{t as N}from"./Loaded.js";import{i as P,r as F}from"./NewEntry.js";import{i as ee}from"./catalog.js";import{a as te,i as I,t as L}from"./edit.js";import{C as R,E as z,T as B,r as V,v as H,w as U}from"./templates.js";import{c as W,n as G,o as K,r as q,s as ne}from"./Preview.js";import{t as re}from"./name.js";var J=(e,t)=>e.findIndex(e=>H(e)===`bot`&&t.includes(String(e.bot)))
,ie=e=>![`queue`,`bot`,`close`].includes(H(e))&&!(`on`in e||`next`in e)&&z(e)!==`closed`
;function ae(e,t,n,r){let i=e.findIndex(e=>!ie(e))
,a=i<0?e.length:i
,o=i<0||z(e[a])===`closed`?[I(e,{queue:n})]:[]
;return L(e.toSpliced(a,0,I(e,{bot:t}),...o),a,r)}
function Y(e,t){let n=J(e,t)
,r=e[n]
;if(!r)return e;let i=S(r.on,`agent`)??r.next
,a=U(e,S(r.on,`solved`))
,o=e.with(n,E({step:z(r)},`next`,i))
,s=a<=0||o.some((e,t)=>R(o,t).some(({to:e})=>e===a))||H(e[a]??{})!==`close`?o:o.toSpliced(a,1)
,c=U(s,z(r))
;return Y(i!==void 0&&i!==z(s[c+1])&&i!==z(r)?s:te(s.with(c,{step:z(r)}),c),t)}
var X={kind:`knowledge`,nick:`Assistant`,answer_within:`20s`}
;function oe({name:n,...r}){let[i,s,d]=[A(),a(u),ee(`bot`,`service`)]
,f={section:`flow`,name:n}
,p=i.find(f)
,m=p?.values?.toml===p?.base?.toml?void 0:p?.values?.toml
,{data:h,problem:g}=o(async()=>{let[e,r]=await Promise.all([_(f),P(i,`bot`,`answers`)])
,a=String(m??e.base?.toml??``)
;return{stored:e,newBot:r,toml:a,written:(a?await t(`POST /v1/admin/flows/{name}/convert`,{path:{name:n},body:{toml:a}}):null)?.steps??[]}},JSON.stringify([n,m,C.value]))
;if(g.value)return e(c,{text:w(g.value.details)});if(!h.value||!d)return e(`input`,{...r.input,type:`checkbox`,class:`toggle`,disabled:!0});let{stored:v,newBot:y,toml:b,written:x}=h.value
,S={...s.inherited,...s.values}
,T=p?.values?.steps??x
;if(B(T,0))return e(l,{...r});let k=d(`bot`).flatMap(e=>e.values.kind===X.kind?[e.name]:[])
,M=J(T,k)>=0
,N=()=>{let e=J(x,k)>=0&&O(T,Y(x,k))?x:ae(T,k[0]??y.name,String(S.queue),V(!1))
,t=M?Y(T,k):e
;r.onChange(D(r.value)?void 0:r.value),k.length===0?i.put(y,X):M&&i.revert(y,[]),i.put(v,E({toml:b},`steps`,O(t,x)?void 0:t))
}
,F=d(`service`).filter(e=>e.name!==s.name&&e.values.flow===n)
;return e(`div`,{class:`admin-rows`,children:[e(`input`,{...r.input,type:`checkbox`,class:`toggle`,checked:M,onChange:N}),e(`p`,{class:`soft small-text`,children:[W(`answers.inFlow`),` `,F.length>0&&W(`answers.shared`,{services:F.map(({title:e})=>e).join(`, `)}),` `,e(j,{to:f,children:W(`answers.open`)})]})]})}
var se=60
;function Z(e,t){let n=re(`service`,K(e,``)).slice(0,se)||`question`
;for(let e=1
;;e+=1){let r=e===1?n:`${n}-${e}`
;if(!t.some(e=>e.name===r))return r}}
var Q={...ne,fields:function(t){let{schema:i,path:a,value:o,base:c}=t
,l=s(null)
,u=v(o).map(x)
,d=e=>v(c).find(t=>S(t,`name`)===e.name)
,h=e=>String(e.kind).toLowerCase()===`choice`
,g=(e,n)=>{let r=[...u.filter(t=>t!==e),...v(c).map(x)]
,i=!d(e)&&n.name===Z(e.label,r)?{...n,name:Z(n.label,r)}:n
;f(t,u.with(u.indexOf(e),h(i)?i:E(i,`choices`,void 0)))
}
,_=(e,n=Z(e,[...u,...v(c).map(x)]),r=`text`)=>{f(t,[...u,{name:n,label:e,kind:r}]),requestAnimationFrame(()=>l.current?.children[u.length]?.querySelector(`textarea`)?.select())
}
,C=[`email`,`phone`].filter(e=>!u.some(t=>t.name===e))
;return e(`div`,{class:`admin-rows service-questions`,ref:l,children:[u.map((n,r)=>e(m,{title:W(`question.number`,{number:r+1}),onRemove:()=>f(t,u.toSpliced(r,1)),onMoveUp:r>0?()=>f(t,u.toSpliced(r,1).toSpliced(r-1,0,n)):void 0,children:e(p,{schema:b(i),path:[...a,String(r+1)],only:y.value?void 0:[`label`,`kind`,`required`,...h(n)?[`choices`]:[]],value:n,base:d(n)??n,onChange:e=>g(n,e)})},r)),u.length<(i.maxItems??0)&&e(`div`,{class:`row wrap`,children:[e(n,{icon:r,onClick:()=>_(W(`question.new`)),children:W(`question.add`)}),C.map(t=>e(n,{icon:r,onClick:()=>_(W(`question.${t}`),t,t),children:W(`question.${t}`)},t))]})]})},hours:function(t){let o=A()
,{name:l=``}=a(u)
,{error:f,run:p}=i(w)
,m=s(t.onChange)
;m.current=t.onChange;
let h=async()=>{let e=await P(o,`hours`,l)
;o.put(e,F()),m.current(e.name),document.getElementById(t.input.id??``)?.focus()
}
;return e(`div`,{class:`admin-rows`,children:[e(d,{...t,noneLabel:W(`hours.always`)}),t.value===void 0?e(n,{icon:r,onClick:()=>void p(h),children:W(`hours.new`)}):e(le,{name:String(t.value)}),e(c,{text:f.value})]})},answer_bot:function(t){let n=a(u).values?.flow
;return n===void 0?e(l,{...t}):e(oe,{...t,name:String(n)})}}
,$={section:`service_defaults`,name:``}
;function ce({stored:t,values:n,only:r}){let i=A().find($)
,a=(o(()=>T(`channel`),String(C.value)).data.value?.entries??[]).some(({values:e})=>e.service===t.name&&e.kind!==`email`)
;return e(N,{resource:h($),children:({base:o})=>{let s={...k($.section,a),...i?i.values:o}
;return r?e(g,{stored:t,only:r,inherited:s,controls:Q}):e(`div`,{class:`service-columns`,children:[e(`div`,{children:[t.base&&e(q,{service:t.name}),e(g,{stored:t,inherited:s,controls:Q})]}),e(G,{name:t.name,values:{...s,...n}})]})}})}
function le({name:t}){let n={section:`hours`,name:t}
,r=h(n)
;return e(M,{title:W(`hours.edit`),reveal:A().find(n)!==void 0,children:[e(`p`,{class:`soft`,children:W(`hours.shared`)}),e(N,{resource:r,children:t=>e(g,{stored:t})})]})}
export{ce as default};