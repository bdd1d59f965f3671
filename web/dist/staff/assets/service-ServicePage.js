import{Vn as te,Xr as ne,Yr as $,at as r,dt as i,tn as m,vt as K,yn as s}from"./shared.js";import{r as c,t as l}from"./EntryForm.js";import{C,J,L,M,V,Y,Z,_,a,k,ot as b,q,rt as S,x}from"./words.js";import{a as H,t as z}from"./Link.js";import{t as R}from"./Loaded.js";import{t as D}from"./Notice.js";import{a as O,h,p,t as j,u}from"./Fields.js";import{i as N}from"./catalog.js";import{a as P,i as F,t as I}from"./edit.js";import{C as f,E,T,r as B,v,w}from"./templates.js";import{i as U}from"./NewEntry.js";import{t as W}from"./i18n2.js";import{n as G,o,r as ee,s as e}from"./Preview.js";import{t}from"./OwnHours.js";import{t as re}from"./name.js";var A=(e,t)=>e.findIndex(e=>v(e)===`bot`&&t.includes(String(e.bot)))
,ie=e=>![`queue`,`bot`,`close`].includes(v(e))&&!(`on`in e||`next`in e)&&E(e)!==`closed`
;function d(e,t){let n=A(e,t)
,r=e[n]
;if(!r)return e;let i=Z(r.on,`agent`)??r.next
,m=w(e,Z(r.on,`solved`))
,K=e.with(n,b({step:E(r)},`next`,i))
,s=m<=0||K.some((e,t)=>f(K,t).some(({to:e})=>e===m))||v(e[m]??{})!==`close`?K:K.toSpliced(m,1)
,c=w(s,E(r))
;return d(i!==void 0&&i!==E(s[c+1])&&i!==E(r)?s:P(s.with(c,{step:E(r)}),c),t)}
var y={kind:`knowledge`,nick:`Assistant`,answer_within:`20s`}
;function ae({name:e,...t}){let[n,m,K]=[H(),$(h),N(`bot`,`service`)]
,c={section:`flow`,name:e}
,l=n.find(c)
,J=l?.values?.toml===l?.base?.toml?void 0:l?.values?.toml
,{data:L,problem:M}=r(async()=>{let[t,r]=await Promise.all([C(c),U(n,`bot`,`answers`)])
,i=String(J??t.base?.toml??``)
;return{stored:t,newBot:r,toml:i,written:(i?await te(`POST /v1/admin/flows/{name}/convert`,{path:{name:e},body:{toml:i}}):null)?.steps??[]}},JSON.stringify([e,J,_.value]))
;if(M.value)return s(i,{text:a(M.value.details)});if(!L.value||!K)return s(`input`,{...t.input,type:`checkbox`,class:`toggle`,disabled:!0});let{stored:V,newBot:Y,toml:Z,written:k}=L.value
,x={...m.inherited,...m.values}
,R=l?.values?.steps??k
;if(T(R,0))return s(O,{...t});let D=K(`bot`).flatMap(e=>e.values.kind===y.kind?[e.name]:[])
,p=A(R,D)>=0
,j=()=>{let e=A(k,D)>=0&&S(R,d(k,D))?k:function(e,t,n,r){let i=e.findIndex(e=>!ie(e))
,m=i<0?e.length:i
,K=i<0||E(e[m])===`closed`?[F(e,{queue:n})]:[]
;return I(e.toSpliced(m,0,F(e,{bot:t}),...K),m,r)}(R,D[0]??Y.name,String(x.queue),B(!1))
,r=p?d(R,D):e
;t.onChange(q(t.value)?void 0:t.value),D.length===0?n.put(Y,y):p&&n.revert(Y,[]),n.put(V,b({toml:Z},`steps`,S(r,k)?void 0:r))
}
,u=K(`service`).filter(t=>t.name!==m.name&&t.values.flow===e)
;return s(`div`,{class:`admin-rows`,children:[s(`input`,{...t.input,type:`checkbox`,class:`toggle`,checked:p,onChange:j}),s(`p`,{class:`soft small-text`,children:[W(`answers.inFlow`),` `,u.length>0&&W(`answers.shared`,{services:u.map(({title:e})=>e).join(`, `)}),` `,s(z,{to:c,children:W(`answers.open`)})]})]})}
function X(e,t){let n=re(`service`,o(e,``)).slice(0,60)||`question`
;for(let e=1
;;e+=1){let r=e===1?n:`${n}-${e}`
;if(!t.some(e=>e.name===r))return r}}
var g={...e,fields:function(e){let{schema:t,path:n,value:r,base:i}=e
,c=ne(null)
,l=J(r).map(Y)
,C=e=>J(i).find(t=>Z(t,`name`)===e.name)
,M=e=>String(e.kind).toLowerCase()===`choice`
,_=(t,n)=>{let r=[...l.filter(e=>e!==t),...J(i).map(Y)]
,m=!C(t)&&n.name===X(t.label,r)?{...n,name:X(n.label,r)}:n
;p(e,l.with(l.indexOf(t),M(m)?m:b(m,`choices`,void 0)))
}
,a=(t,n=X(t,[...l,...J(i).map(Y)]),r=`text`)=>{p(e,[...l,{name:n,label:t,kind:r}]),requestAnimationFrame(()=>c.current?.children[l.length]?.querySelector(`textarea`)?.select())
}
,k=[`email`,`phone`].filter(e=>!l.some(t=>t.name===e))
;return s(`div`,{class:`admin-rows service-questions`,ref:c,children:[l.map((r,i)=>s(u,{title:W(`question.number`,{number:i+1}),onRemove:()=>p(e,l.toSpliced(i,1)),onMoveUp:i>0?()=>p(e,l.toSpliced(i,1).toSpliced(i-1,0,r)):void 0,children:s(j,{schema:V(t),path:[...n,String(i+1)],only:L.value?void 0:[`label`,`kind`,`required`,...M(r)?[`choices`]:[]],value:r,base:C(r)??r,onChange:e=>_(r,e)})},i)),l.length<(t.maxItems??0)&&s(`div`,{class:`row wrap`,children:[s(K,{icon:m,onClick:()=>a(W(`question.new`)),children:W(`question.add`)}),k.map(e=>s(K,{icon:m,onClick:()=>a(W(`question.${e}`),e,e),children:W(`question.${e}`)},e))]})]})},hours:t,answer_bot:function(e){let t=$(h).values?.flow
;return t===void 0?s(O,{...e}):s(ae,{...e,name:String(t)})}}
,Q={section:`service_defaults`,name:``}
;function n({stored:e,values:t,only:n}){let i=H().find(Q)
,m=(r(()=>k(`channel`),String(_.value)).data.value?.entries??[]).some(({values:t})=>t.service===e.name&&t.kind!==`email`)
;return s(R,{resource:c(Q),children:({base:r})=>{let K={...x(Q.section,m),...i?i.values:r}
;return n?s(l,{stored:e,only:n,inherited:K,controls:g}):s(`div`,{class:`service-columns`,children:[s(`div`,{children:[M.data.value?.without_mailbox.includes(e.name)&&s(D,{kind:`warning`,children:s(z,{to:{section:`service`,name:e.name,field:`email_channel`},children:W(`noMailbox`)})}),e.base&&s(ee,{service:e.name}),s(l,{stored:e,inherited:K,controls:g})]}),s(G,{name:e.name,values:{...K,...t}})]})}})}
export{n as default};