import{Vn as G,Xr as K,Yr as $,at as r,dt as i,tn as g,vt as U,yn as s}from"./shared.js";import{r as c,t as l}from"./EntryForm.js";import{C,J,L,V,Y,Z,_,a,k,ot as y,q,rt as S,x}from"./words.js";import{a as A,t as z}from"./Link.js";import{t as I}from"./Loaded.js";import{a as F,h,p,t as R,u}from"./Fields.js";import{i as ee}from"./catalog.js";import{a as j,i as M,t as N}from"./edit.js";import{C as P,E,T,r as f,v,w}from"./templates.js";import{i as B}from"./NewEntry.js";import{t as O}from"./i18n2.js";import{n as H,o,r as W,s as e}from"./Preview.js";import{t}from"./OwnHours.js";import{t as te}from"./name.js";var b=(e,t)=>e.findIndex(e=>v(e)===`bot`&&t.includes(String(e.bot)))
,ne=e=>![`queue`,`bot`,`close`].includes(v(e))&&!(`on`in e||`next`in e)&&E(e)!==`closed`
;function d(e,t){let n=b(e,t)
,r=e[n]
;if(!r)return e;let i=Z(r.on,`agent`)??r.next
,g=w(e,Z(r.on,`solved`))
,U=e.with(n,y({step:E(r)},`next`,i))
,s=g<=0||U.some((e,t)=>P(U,t).some(({to:e})=>e===g))||v(e[g]??{})!==`close`?U:U.toSpliced(g,1)
,c=w(s,E(r))
;return d(i!==void 0&&i!==E(s[c+1])&&i!==E(r)?s:j(s.with(c,{step:E(r)}),c),t)}
var m={kind:`knowledge`,nick:`Assistant`,answer_within:`20s`}
;function re({name:e,...t}){let[n,g,U]=[A(),$(h),ee(`bot`,`service`)]
,c={section:`flow`,name:e}
,l=n.find(c)
,J=l?.values?.toml===l?.base?.toml?void 0:l?.values?.toml
,{data:L,problem:V}=r(async()=>{let[t,r]=await Promise.all([C(c),B(n,`bot`,`answers`)])
,i=String(J??t.base?.toml??``)
;return{stored:t,newBot:r,toml:i,written:(i?await G(`POST /v1/admin/flows/{name}/convert`,{path:{name:e},body:{toml:i}}):null)?.steps??[]}},JSON.stringify([e,J,_.value]))
;if(V.value)return s(i,{text:a(V.value.details)});if(!L.value||!U)return s(`input`,{...t.input,type:`checkbox`,class:`toggle`,disabled:!0});let{stored:Y,newBot:Z,toml:k,written:x}=L.value
,I={...g.inherited,...g.values}
,p=l?.values?.steps??x
;if(T(p,0))return s(F,{...t});let R=U(`bot`).flatMap(e=>e.values.kind===m.kind?[e.name]:[])
,u=b(p,R)>=0
,j=()=>{let e=b(x,R)>=0&&S(p,d(x,R))?x:function(e,t,n,r){let i=e.findIndex(e=>!ne(e))
,g=i<0?e.length:i
,U=i<0||E(e[g])===`closed`?[M(e,{queue:n})]:[]
;return N(e.toSpliced(g,0,M(e,{bot:t}),...U),g,r)}(p,R[0]??Z.name,String(I.queue),f(!1))
,r=u?d(p,R):e
;t.onChange(q(t.value)?void 0:t.value),R.length===0?n.put(Z,m):u&&n.revert(Z,[]),n.put(Y,y({toml:k},`steps`,S(r,x)?void 0:r))
}
,P=U(`service`).filter(t=>t.name!==g.name&&t.values.flow===e)
;return s(`div`,{class:`admin-rows`,children:[s(`input`,{...t.input,type:`checkbox`,class:`toggle`,checked:u,onChange:j}),s(`p`,{class:`soft small-text`,children:[O(`answers.inFlow`),` `,P.length>0&&O(`answers.shared`,{services:P.map(({title:e})=>e).join(`, `)}),` `,s(z,{to:c,children:O(`answers.open`)})]})]})}
function X(e,t){let n=te(`service`,o(e,``)).slice(0,60)||`question`
;for(let e=1
;;e+=1){let r=e===1?n:`${n}-${e}`
;if(!t.some(e=>e.name===r))return r}}
var D={...e,fields:function(e){let{schema:t,path:n,value:r,base:i}=e
,c=K(null)
,l=J(r).map(Y)
,C=e=>J(i).find(t=>Z(t,`name`)===e.name)
,_=e=>String(e.kind).toLowerCase()===`choice`
,a=(t,n)=>{let r=[...l.filter(e=>e!==t),...J(i).map(Y)]
,g=!C(t)&&n.name===X(t.label,r)?{...n,name:X(n.label,r)}:n
;p(e,l.with(l.indexOf(t),_(g)?g:y(g,`choices`,void 0)))
}
,k=(t,n=X(t,[...l,...J(i).map(Y)]),r=`text`)=>{p(e,[...l,{name:n,label:t,kind:r}]),requestAnimationFrame(()=>c.current?.children[l.length]?.querySelector(`textarea`)?.select())
}
,q=[`email`,`phone`].filter(e=>!l.some(t=>t.name===e))
;return s(`div`,{class:`admin-rows service-questions`,ref:c,children:[l.map((r,i)=>s(u,{title:O(`question.number`,{number:i+1}),onRemove:()=>p(e,l.toSpliced(i,1)),onMoveUp:i>0?()=>p(e,l.toSpliced(i,1).toSpliced(i-1,0,r)):void 0,children:s(R,{schema:V(t),path:[...n,String(i+1)],only:L.value?void 0:[`label`,`kind`,`required`,..._(r)?[`choices`]:[]],value:r,base:C(r)??r,onChange:e=>a(r,e)})},i)),l.length<(t.maxItems??0)&&s(`div`,{class:`row wrap`,children:[s(U,{icon:g,onClick:()=>k(O(`question.new`)),children:O(`question.add`)}),q.map(e=>s(U,{icon:g,onClick:()=>k(O(`question.${e}`),e,e),children:O(`question.${e}`)},e))]})]})},hours:t,answer_bot:function(e){let t=$(h).values?.flow
;return t===void 0?s(F,{...e}):s(re,{...e,name:String(t)})}}
,Q={section:`service_defaults`,name:``}
;function n({stored:e,values:t,only:n}){let i=A().find(Q)
,g=(r(()=>k(`channel`),String(_.value)).data.value?.entries??[]).some(({values:t})=>t.service===e.name&&t.kind!==`email`)
;return s(I,{resource:c(Q),children:({base:r})=>{let U={...x(Q.section,g),...i?i.values:r}
;return n?s(l,{stored:e,only:n,inherited:U,controls:D}):s(`div`,{class:`service-columns`,children:[s(`div`,{children:[e.base&&s(W,{service:e.name}),s(l,{stored:e,inherited:U,controls:D})]}),s(H,{name:e.name,values:{...U,...t}})]})}})}
export{n as default};