import{Br as e,Mt as x,Qt as b,St as N,Ut as m,dt as g,fn as o,it as s,mn as c,ti as l,tn as h,un as _,vt as A,yn as M}from"./shared.js";import{i}from"./catalog.js";import{P,a,d,q as v}from"./words.js";import{a as y,n,t}from"./Link.js";import{t as S}from"./name.js";import{t as C}from"./Loaded.js";import{t as w}from"./PagePane.js";import{t as T}from"./Prose.js";import{t as E}from"./Tile.js";import{i as D,t as O}from"./NewEntry.js";import{d as k,f,i as j,p,r,u}from"./rules.js";import{t as F}from"./stored.js";var I=`rule`
,L=[{id:`language`,icon:m,field:`languages`,values:{when:`message`}},{id:`refunds`,icon:_,field:`assign`,values:{}},{id:`share`,icon:b,field:`assign_up_to`,values:{}},{id:`overdue`,icon:N,field:`mention`,values:{when:`overdue`}},{id:`notices`,icon:o,field:`from`,values:{when:`entered`,dismiss:!0}}]
;function R(){let b=y()
,{stored:N,rules:m,order:o}=F()
,_=i(...r)
,R=e(!1)
,{error:z,run:B}=s(a)
,V=async(e,x)=>{let N=await D(b,I,S(I,e))
;return b.put(N,{title:e,order:o,...x}),N.name}
,H=async()=>{let e=[await u(b,p(`example.refunds.tag`))]
;return await V(p(`example.refunds.first`),{when:`message`,words:k(p(`example.refunds.words`)),add_tags:e}),V(p(`example.refunds.second`),{when:`entered`,has_tags:e,order:o+10})}
,U=async({id:e,field:x,values:b})=>{if(e===`share`)return n({section:`queue`,field:x});let N=p(e===`overdue`?`example.overdue.title`:`example.${e}`)
;n({section:I,name:await(e===`refunds`?H():V(N,b)),field:x})
}
,W=(e,x)=>{let N=m.filter(x=>x!==e).toSpliced(x,0,e)
;for(let[e,x]
of N.entries())b.put(x,{...x.values,order:10*(e+1)})
}
,G=(e,N)=>{let{name:g,title:o,values:s}=e
,l={bare:!0,small:!0}
;return M(`li`,{children:[M(`div`,{class:`row`,children:[M(t,{to:{section:I,name:g},class:`cut`,dir:`auto`,children:o}),M(`span`,{class:`grow soft`,children:v(s.disabled)&&p(`off`)}),M(A,{...l,icon:c,iconLabel:p(`up`,{title:o}),disabled:N===0,onClick:()=>W(e,N-1)}),M(A,{...l,icon:c,class:`down`,iconLabel:p(`down`,{title:o}),disabled:N===m.length-1,onClick:()=>W(e,N+1)}),M(A,{...l,icon:x,iconLabel:p(`delete`,{title:o}),onClick:()=>b.put(e,void 0)})]}),M(`p`,{dir:`auto`,children:_&&j(s,_)}),M(f,{name:g,rule:s})]},g)}
,K=M(A,{small:!0,icon:h,onClick:()=>R.value=!0,children:p(`new`)})
;return M(w,{title:d(I),actions:K,children:[M(T,{section:I,path:[],schema:P(I)}),M(C,{resource:N,children:()=>M(l,{children:[m.length>0&&M(`ol`,{class:`rule-list`,children:m.map(G)}),M(`h2`,{children:p(`examples`)}),M(`div`,{class:`admin-choice-tiles`,children:L.map(e=>M(E,{icon:e.icon,title:p(`example.${e.id}`),detail:p(`example.${e.id}.detail`),onSelect:()=>B(()=>U(e))},e.id))})]})}),M(g,{text:z.value}),R.value&&M(O,{section:I,preset:{title:``,values:async()=>({when:`message`,order:o})},onClose:()=>R.value=!1})]})}
export{R as default};