import{En as D,Jn as oe,Tt as n,cn as r,ft as i,ni as l,pt as d,ri as s,vt as G}from"./shared.js";import{a,h,o,p,t as f,u}from"./Fields.js";import{r as m,t as g}from"./EntryForm.js";import{C,J,L,V,Y,Z,_,a as W,k,ot as B,q,rt as O,x}from"./words.js";import{a as A,t as ee}from"./Link.js";import{t as j}from"./Fold.js";import{t as M}from"./Loaded.js";import{i as N,r as P}from"./NewEntry.js";import{i as F}from"./catalog.js";import{a as I,i as y,t as R}from"./edit.js";import{C as z,E,T,r as H,v,w}from"./templates.js";import{c,n as K,o as te,r as ne,s as e}from"./Preview.js";import{t as re}from"./name.js";var U=(e,t)=>e.findIndex(e=>v(e)===`bot`&&t.includes(String(e.bot)))
,ie=e=>![`queue`,`bot`,`close`].includes(v(e))&&!(`on`in e||`next`in e)&&E(e)!==`closed`
;function b(e,t){let n=U(e,t)
,r=e[n]
;if(!r)return e;let i=Z(r.on,`agent`)??r.next
,l=w(e,Z(r.on,`solved`))
,d=e.with(n,B({step:E(r)},`next`,i))
,s=l<=0||d.some((e,t)=>z(d,t).some(({to:e})=>e===l))||v(e[l]??{})!==`close`?d:d.toSpliced(l,1)
,G=w(s,E(r))
;return b(i!==void 0&&i!==E(s[G+1])&&i!==E(r)?s:I(s.with(G,{step:E(r)}),G),t)}
var X={kind:`knowledge`,nick:`Assistant`,answer_within:`20s`}
;function ae({name:e,...t}){let[n,r,i]=[A(),l(h),F(`bot`,`service`)]
,s={section:`flow`,name:e}
,o=n.find(s)
,p=o?.values?.toml===o?.base?.toml?void 0:o?.values?.toml
,{data:f,problem:u}=d(async()=>{let[t,r]=await Promise.all([C(s),N(n,`bot`,`answers`)])
,i=String(p??t.base?.toml??``)
;return{stored:t,newBot:r,toml:i,written:(i?await oe(`POST /v1/admin/flows/{name}/convert`,{path:{name:e},body:{toml:i}}):null)?.steps??[]}},JSON.stringify([e,p,_.value]))
;if(u.value)return D(G,{text:W(u.value.details)});if(!f.value||!i)return D(`input`,{...t.input,type:`checkbox`,class:`toggle`,disabled:!0});let{stored:m,newBot:g,toml:J,written:L}=f.value
,V={...r.inherited,...r.values}
,Y=o?.values?.steps??L
;if(T(Y,0))return D(a,{...t});let Z=i(`bot`).flatMap(e=>e.values.kind===X.kind?[e.name]:[])
,k=U(Y,Z)>=0
,x=()=>{let e=U(L,Z)>=0&&O(Y,b(L,Z))?L:function(e,t,n,r){let i=e.findIndex(e=>!ie(e))
,l=i<0?e.length:i
,d=i<0||E(e[l])===`closed`?[y(e,{queue:n})]:[]
;return R(e.toSpliced(l,0,y(e,{bot:t}),...d),l,r)}(Y,Z[0]??g.name,String(V.queue),H(!1))
,r=k?b(Y,Z):e
;t.onChange(q(t.value)?void 0:t.value),Z.length===0?n.put(g,X):k&&n.revert(g,[]),n.put(m,B({toml:J},`steps`,O(r,L)?void 0:r))
}
,j=i(`service`).filter(t=>t.name!==r.name&&t.values.flow===e)
;return D(`div`,{class:`admin-rows`,children:[D(`input`,{...t.input,type:`checkbox`,class:`toggle`,checked:k,onChange:x}),D(`p`,{class:`soft small-text`,children:[c(`answers.inFlow`),` `,j.length>0&&c(`answers.shared`,{services:j.map(({title:e})=>e).join(`, `)}),` `,D(ee,{to:s,children:c(`answers.open`)})]})]})}
function S(e,t){let n=re(`service`,te(e,``)).slice(0,60)||`question`
;for(let e=1
;;e+=1){let r=e===1?n:`${n}-${e}`
;if(!t.some(e=>e.name===r))return r}}
var Q={...e,fields:function(e){let{schema:t,path:i,value:l,base:d}=e
,G=s(null)
,a=J(l).map(Y)
,h=e=>J(d).find(t=>Z(t,`name`)===e.name)
,o=e=>String(e.kind).toLowerCase()===`choice`
,m=(t,n)=>{let r=[...a.filter(e=>e!==t),...J(d).map(Y)]
,i=!h(t)&&n.name===S(t.label,r)?{...n,name:S(n.label,r)}:n
;p(e,a.with(a.indexOf(t),o(i)?i:B(i,`choices`,void 0)))
}
,g=(t,n=S(t,[...a,...J(d).map(Y)]),r=`text`)=>{p(e,[...a,{name:n,label:t,kind:r}]),requestAnimationFrame(()=>G.current?.children[a.length]?.querySelector(`textarea`)?.select())
}
,C=[`email`,`phone`].filter(e=>!a.some(t=>t.name===e))
;return D(`div`,{class:`admin-rows service-questions`,ref:G,children:[a.map((n,r)=>D(u,{title:c(`question.number`,{number:r+1}),onRemove:()=>p(e,a.toSpliced(r,1)),onMoveUp:r>0?()=>p(e,a.toSpliced(r,1).toSpliced(r-1,0,n)):void 0,children:D(f,{schema:V(t),path:[...i,String(r+1)],only:L.value?void 0:[`label`,`kind`,`required`,...o(n)?[`choices`]:[]],value:n,base:h(n)??n,onChange:e=>m(n,e)})},r)),a.length<(t.maxItems??0)&&D(`div`,{class:`row wrap`,children:[D(n,{icon:r,onClick:()=>g(c(`question.new`)),children:c(`question.add`)}),C.map(e=>D(n,{icon:r,onClick:()=>g(c(`question.${e}`),e,e),children:c(`question.${e}`)},e))]})]})},hours:function(e){let t=A()
,{name:d=``}=l(h)
,{error:a,run:p}=i(W)
,f=s(e.onChange)
;f.current=e.onChange;
let u=async()=>{let n=await N(t,`hours`,d)
;t.put(n,P()),f.current(n.name),document.getElementById(e.input.id??``)?.focus()
}
;return D(`div`,{class:`admin-rows`,children:[D(o,{...e,noneLabel:c(`hours.always`)}),e.value===void 0?D(n,{icon:r,onClick:()=>void p(u),children:c(`hours.new`)}):D(se,{name:String(e.value)}),D(G,{text:a.value})]})},answer_bot:function(e){let t=l(h).values?.flow
;return t===void 0?D(a,{...e}):D(ae,{...e,name:String(t)})}}
,$={section:`service_defaults`,name:``}
;function t({stored:e,values:t,only:n}){let r=A().find($)
,i=(d(()=>k(`channel`),String(_.value)).data.value?.entries??[]).some(({values:t})=>t.service===e.name&&t.kind!==`email`)
;return D(M,{resource:m($),children:({base:l})=>{let d={...x($.section,i),...r?r.values:l}
;return n?D(g,{stored:e,only:n,inherited:d,controls:Q}):D(`div`,{class:`service-columns`,children:[D(`div`,{children:[e.base&&D(ne,{service:e.name}),D(g,{stored:e,inherited:d,controls:Q})]}),D(K,{name:e.name,values:{...d,...t}})]})}})}
function se({name:e}){let t={section:`hours`,name:e}
,n=m(t)
;return D(j,{title:c(`hours.edit`),reveal:A().find(t)!==void 0,children:[D(`p`,{class:`soft`,children:c(`hours.shared`)}),D(M,{resource:n,children:e=>D(g,{stored:e})})]})}
export{t as default};