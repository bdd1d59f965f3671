import{Vn as te,Xr as ne,Yr as $,at as r,dt as i,tn as x,vt as G,yn as s}from"./shared.js";import{r as c,t as P}from"./EntryForm.js";import{A,C,D,J,L,Q,V,Y,Z,_,a,b,ot as S,q as ee}from"./words.js";import{a as d,t as g}from"./Link.js";import{t as R}from"./Loaded.js";import{t as m}from"./Notice.js";import{a as f,h,p,t as j,u}from"./Fields.js";import{i as M}from"./catalog.js";import{a as N,l,t as F}from"./edit.js";import{C as I,E,T,r as z,v,w}from"./templates.js";import{i as H}from"./NewEntry.js";import{t as U}from"./i18n2.js";import{n as W,o,r as K,s as e}from"./Preview.js";import{t}from"./InlineHours.js";import{t as re}from"./name.js";var q=(e,t)=>e.findIndex(e=>v(e)===`bot`&&t.includes(String(e.bot)))
,ie=e=>![`queue`,`bot`,`close`].includes(v(e))&&!(`on`in e||`next`in e)&&E(e)!==`closed`
;function k(e,t){let n=q(e,t)
,r=e[n]
;if(!r)return e;let i=Z(r.on,`agent`)??r.next
,x=w(e,Z(r.on,`solved`))
,G=e.with(n,S({step:E(r)},`next`,i))
,s=x<=0||G.some((e,t)=>I(G,t).some(({to:e})=>e===x))||v(e[x]??{})!==`close`?G:G.toSpliced(x,1)
,c=w(s,E(r))
;return k(i!==void 0&&i!==E(s[c+1])&&i!==E(r)?s:N(s.with(c,{step:E(r)}),c),t)}
var y={kind:`knowledge`,nick:`Assistant`,answer_within:`20s`}
;function ae({name:e,...t}){let[n,x,G]=[d(),$(h),M(`bot`,`service`)]
,c={section:`flow`,name:e}
,P=n.find(c)
,A=P?.values?.toml===P?.base?.toml?void 0:P?.values?.toml
,{data:D,problem:J}=r(async()=>{let[t,r]=await Promise.all([C(c),H(n,`bot`,`answers`)])
,i=String(A??t.base?.toml??``)
;return{stored:t,newBot:r,toml:i,written:(i?await te(`POST /v1/admin/flows/{name}/convert`,{path:{name:e},body:{toml:i}}):null)?.steps??[]}},JSON.stringify([e,A,_.value]))
;if(J.value)return s(i,{text:a(J.value.details)});if(!D.value||!G)return s(`input`,{...t.input,type:`checkbox`,class:`toggle`,disabled:!0});let{stored:L,newBot:V,toml:Y,written:Z}=D.value
,b={...x.inherited,...x.values}
,R=P?.values?.steps??Z
;if(T(R,0))return s(f,{...t});let m=G(`bot`).flatMap(e=>e.values.kind===y.kind?[e.name]:[])
,p=q(R,m)>=0
,j=()=>{let e=q(Z,m)>=0&&Q(R,k(Z,m))?Z:function(e,t,n,r){let i=e.findIndex(e=>!ie(e))
,x=i<0?e.length:i
,G=i<0||E(e[x])===`closed`?[l(e,{queue:n})]:[]
;return F(e.toSpliced(x,0,l(e,{bot:t}),...G),x,r)}(R,m[0]??V.name,String(b.queue),z(!1))
,r=p?k(R,m):e
;t.onChange(ee(t.value)?void 0:t.value),m.length===0?n.put(V,y):p&&n.revert(V,[]),n.put(L,S({toml:Y},`steps`,Q(r,Z)?void 0:r))
}
,u=G(`service`).filter(t=>t.name!==x.name&&t.values.flow===e)
;return s(`div`,{class:`admin-rows`,children:[s(`input`,{...t.input,type:`checkbox`,class:`toggle`,checked:p,onChange:j}),s(`p`,{class:`soft small-text`,children:[U(`answers.inFlow`),` `,u.length>0&&U(`answers.shared`,{services:u.map(({title:e})=>e).join(`, `)}),` `,s(g,{to:c,children:U(`answers.open`)})]})]})}
function X(e,t){let n=re(`service`,o(e,``)).slice(0,60)||`question`
;for(let e=1
;;e+=1){let r=e===1?n:`${n}-${e}`
;if(!t.some(e=>e.name===r))return r}}
var B={...e,fields:function(e){let{schema:t,path:n,value:r,base:i}=e
,c=ne(null)
,P=J(r).map(Y)
,A=e=>J(i).find(t=>Z(t,`name`)===e.name)
,C=e=>String(e.kind).toLowerCase()===`choice`
,D=(t,n)=>{let r=[...P.filter(e=>e!==t),...J(i).map(Y)]
,x=!A(t)&&n.name===X(t.label,r)?{...n,name:X(n.label,r)}:n
;p(e,P.with(P.indexOf(t),C(x)?x:S(x,`choices`,void 0)))
}
,Q=(t,n=X(t,[...P,...J(i).map(Y)]),r=`text`)=>{p(e,[...P,{name:n,label:t,kind:r}]),requestAnimationFrame(()=>c.current?.children[P.length]?.querySelector(`textarea`)?.select())
}
,_=[`email`,`phone`].filter(e=>!P.some(t=>t.name===e))
;return s(`div`,{class:`admin-rows service-questions`,ref:c,children:[P.map((r,i)=>s(u,{title:U(`question.number`,{number:i+1}),onRemove:()=>p(e,P.toSpliced(i,1)),onMoveUp:i>0?()=>p(e,P.toSpliced(i,1).toSpliced(i-1,0,r)):void 0,children:s(j,{schema:V(t),path:[...n,String(i+1)],only:L.value?void 0:[`label`,`kind`,`required`,...C(r)?[`choices`]:[]],value:r,base:A(r)??r,onChange:e=>D(r,e)})},i)),P.length<(t.maxItems??0)&&s(`div`,{class:`row wrap`,children:[s(G,{icon:x,onClick:()=>Q(U(`question.new`)),children:U(`question.add`)}),_.map(e=>s(G,{icon:x,onClick:()=>Q(U(`question.${e}`),e,e),children:U(`question.${e}`)},e))]})]})},hours:t,answer_bot:function(e){let t=$(h).values?.flow
;return t===void 0?s(f,{...e}):s(ae,{...e,name:String(t)})}}
,O={section:`service_defaults`,name:``}
;function n({stored:e,values:t,only:n}){let i=d().find(O)
,x=(r(()=>D(`channel`),String(_.value)).data.value?.entries??[]).some(({values:t})=>t.service===e.name&&t.kind!==`email`)
;return s(R,{resource:c(O),children:({base:r})=>{let G={...b(O.section,x),...i?i.values:r}
;return n?s(P,{stored:e,only:n,inherited:G,controls:B}):s(`div`,{class:`service-columns`,children:[s(`div`,{children:[A.data.value?.without_mailbox.includes(e.name)&&s(m,{kind:`warning`,children:s(g,{to:{section:`service`,name:e.name,field:`email_channel`},children:U(`noMailbox`)})}),e.base&&s(K,{service:e.name}),s(P,{stored:e,inherited:G,controls:B})]}),s(W,{name:e.name,values:{...G,...t}})]})}})}
export{n as default};