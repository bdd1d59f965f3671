import{En as e,Tt as t,_n as n,an as r,ci as i,cn as a,ft as o,kt as s,pt as c,qr as l,vt as u,xn as d,yn as f,zt as p}from"./shared.js";import{i as m,t as h}from"./catalog.js";import{F as g,_,a as v,d as y,k as b,q as x}from"./words.js";import{a as S,n as C,t as w}from"./Link.js";import{t as T}from"./name.js";import{t as E}from"./Loaded.js";import{t as D}from"./Prose.js";import{t as O}from"./Sheet.js";import{t as k}from"./Tile.js";import{i as A,t as j}from"./NewEntry.js";import{d as M,f as N,i as P,l as F,r as I,u as L}from"./rules.js";var R=`rule`
,z=[{id:`refunds`,icon:n,field:`assign`,values:{}},{id:`share`,icon:r,field:`assign`,values:{when:`entered`}},{id:`overdue`,icon:s,field:`mention`,values:{when:`overdue`}},{id:`notices`,icon:f,field:`from`,values:{when:`entered`,dismiss:!0}}]
,B=({values:e})=>Number(e.order??100)
;async function V(e){let t=await b(R,{cursor:e})
,n=t.entries.map(({name:e,values:n})=>({section:R,name:e,version:t.version,base:n}))
;return t.cursor?[...n,...await V(t.cursor)]:n}
function H(){let n=S()
,r=c(V,``,_.value)
,s=m(...I)
,f=l(!1)
,{error:b,run:H}=o(v)
,U=h(r.data.value??[],n.entries.value)(R).toSorted((e,t)=>B(e)-B(t)||(e.name<t.name?-1:1))
,W=Math.max(0,...U.map(B))+10
,G=async(e,t)=>{let r=await A(n,R,T(R,e))
;return n.put(r,{title:e,order:W,...t}),r.name}
,K=async()=>{let e=[await L(n,N(`example.refunds.tag`))]
;return await G(N(`example.refunds.first`),{when:`message`,words:F(N(`example.refunds.words`)),add_tags:e}),G(N(`example.refunds.second`),{when:`entered`,has_tags:e,order:W+10})}
,q=async({id:e,field:t,values:n})=>{let r=N(e===`overdue`?`example.overdue.title`:`example.${e}`)
;C({section:R,name:await(e===`refunds`?K():G(r,n)),field:t})
}
,J=(e,t)=>{let r=U.filter(t=>t!==e).toSpliced(t,0,e)
;for(let[e,t]
of r.entries())n.put(t,{...t.values,order:10*(e+1)})
}
,Y=(r,i)=>{let{name:a,title:o,values:c}=r
,l={bare:!0,small:!0}
;return e(`li`,{children:[e(`div`,{class:`row`,children:[e(w,{to:{section:R,name:a},class:`cut`,dir:`auto`,children:o}),e(`span`,{class:`grow soft`,children:x(c.disabled)&&N(`off`)}),e(t,{...l,icon:d,iconLabel:N(`up`,{title:o}),disabled:i===0,onClick:()=>J(r,i-1)}),e(t,{...l,icon:d,class:`down`,iconLabel:N(`down`,{title:o}),disabled:i===U.length-1,onClick:()=>J(r,i+1)}),e(t,{...l,icon:p,iconLabel:N(`delete`,{title:o}),onClick:()=>n.put(r,void 0)})]}),e(`p`,{dir:`auto`,children:s&&P(c,s)}),e(M,{name:a,rule:c})]},a)}
,X=e(t,{small:!0,icon:a,onClick:()=>f.value=!0,children:N(`new`)})
;return e(O,{title:y(R),actions:X,children:[e(D,{section:R,path:[],schema:g(R)}),e(E,{resource:r,children:()=>e(i,{children:[U.length>0&&e(`ol`,{class:`rule-list`,children:U.map(Y)}),e(`h2`,{children:N(`examples`)}),e(`div`,{class:`admin-choice-tiles`,children:z.map(t=>e(k,{icon:t.icon,title:N(`example.${t.id}`),detail:N(`example.${t.id}.detail`),onSelect:()=>H(()=>q(t))},t.id))})]})}),e(u,{text:b.value}),f.value&&e(j,{section:R,preset:{title:``,values:async()=>({when:`message`,order:W})},onClose:()=>f.value=!1})]})}
export{H as default};