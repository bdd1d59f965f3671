import{En as e,Tt as t,_n as C,an as I,ci as m,cn as v,ft as o,kt as s,pt as c,qr as g,vt as L,xn as y,yn as N,zt as p}from"./shared.js";import{i,t as h}from"./catalog.js";import{F,_,a,d,k,q}from"./words.js";import{a as S,n,t as w}from"./Link.js";import{t as T}from"./name.js";import{t as E}from"./Loaded.js";import{t as D}from"./Prose.js";import{t as O}from"./Sheet.js";import{t as b}from"./Tile.js";import{i as A,t as j}from"./NewEntry.js";import{d as M,f,i as P,l,r,u}from"./rules.js";var R=`rule`
,z=[{id:`refunds`,icon:C,field:`assign`,values:{}},{id:`share`,icon:I,field:`assign`,values:{when:`entered`}},{id:`overdue`,icon:s,field:`mention`,values:{when:`overdue`}},{id:`notices`,icon:N,field:`from`,values:{when:`entered`,dismiss:!0}}]
,B=({values:e})=>Number(e.order??100)
;async function V(e){let t=await k(R,{cursor:e})
,C=t.entries.map(({name:e,values:C})=>({section:R,name:e,version:t.version,base:C}))
;return t.cursor?[...C,...await V(t.cursor)]:C}
function H(){let C=S()
,I=c(V,``,_.value)
,s=i(...r)
,N=g(!1)
,{error:k,run:H}=o(a)
,U=h(I.data.value??[],C.entries.value)(R).toSorted((e,t)=>B(e)-B(t)||(e.name<t.name?-1:1))
,W=Math.max(0,...U.map(B))+10
,G=async(e,t)=>{let I=await A(C,R,T(R,e))
;return C.put(I,{title:e,order:W,...t}),I.name}
,K=async()=>{let e=[await u(C,f(`example.refunds.tag`))]
;return await G(f(`example.refunds.first`),{when:`message`,words:l(f(`example.refunds.words`)),add_tags:e}),G(f(`example.refunds.second`),{when:`entered`,has_tags:e,order:W+10})}
,x=async({id:e,field:t,values:C})=>{let I=f(e===`overdue`?`example.overdue.title`:`example.${e}`)
;n({section:R,name:await(e===`refunds`?K():G(I,C)),field:t})
}
,J=(e,t)=>{let I=U.filter(t=>t!==e).toSpliced(t,0,e)
;for(let[e,t]
of I.entries())C.put(t,{...t.values,order:10*(e+1)})
}
,Y=(I,m)=>{let{name:v,title:o,values:c}=I
,g={bare:!0,small:!0}
;return e(`li`,{children:[e(`div`,{class:`row`,children:[e(w,{to:{section:R,name:v},class:`cut`,dir:`auto`,children:o}),e(`span`,{class:`grow soft`,children:q(c.disabled)&&f(`off`)}),e(t,{...g,icon:y,iconLabel:f(`up`,{title:o}),disabled:m===0,onClick:()=>J(I,m-1)}),e(t,{...g,icon:y,class:`down`,iconLabel:f(`down`,{title:o}),disabled:m===U.length-1,onClick:()=>J(I,m+1)}),e(t,{...g,icon:p,iconLabel:f(`delete`,{title:o}),onClick:()=>C.put(I,void 0)})]}),e(`p`,{dir:`auto`,children:s&&P(c,s)}),e(M,{name:v,rule:c})]},v)}
,X=e(t,{small:!0,icon:v,onClick:()=>N.value=!0,children:f(`new`)})
;return e(O,{title:d(R),actions:X,children:[e(D,{section:R,path:[],schema:F(R)}),e(E,{resource:I,children:()=>e(m,{children:[U.length>0&&e(`ol`,{class:`rule-list`,children:U.map(Y)}),e(`h2`,{children:f(`examples`)}),e(`div`,{class:`admin-choice-tiles`,children:z.map(t=>e(b,{icon:t.icon,title:f(`example.${t.id}`),detail:f(`example.${t.id}.detail`),onSelect:()=>H(()=>x(t))},t.id))})]})}),e(L,{text:k.value}),N.value&&e(j,{section:R,preset:{title:``,values:async()=>({when:`message`,order:W})},onClose:()=>N.value=!1})]})}
export{H as default};