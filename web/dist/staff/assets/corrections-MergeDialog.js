import{$n as e,Hn as t,Jn as n,Lr as r,Tr as i,Vr as a,Zr as o,_t as s,dt as c,gr as l,lt as u,nr as d,ut as f,vt as p,wn as m}from"./shared.js";import{H as h,U as g,f as _}from"./channels.js";import{C as v}from"./work.js";var y=50
;async function b({session:e,through:t,facts:r}){let{link:i,channel:a}=r.peek()
,o={path:{contact:i?.contact_id??e},query:{through:t,limit:y}}
,{entries:s}=await n(`GET /v1/contacts/{contact}/history`,o)
;return s.flatMap(({record:e})=>e??[]).filter(t=>t.session!==e&&t.ended===null&&t.channel===a)}
function x(e){let t=r(h(e))
;return g(e)?v(`merge.unverified`,{address:t}):t}
function S({desk:n,one:r,address:g,onClose:y}){let{session:S}=r
,{busy:C,error:w,run:T}=f()
,E=o(r.lastShown)
,D=r.through!==``||e.value
,O=c(async()=>D?b(r):null,`${S} ${D}`)
,k=a(``)
,A=k.value||O.data.value?.length===1&&O.data.value[0]?.session||``
,j=c(async()=>A?_(A):null,A)
,M=j.data.value?.address
,N=!!M&&x(M)!==x(g)
,P=a(``)
,F=async()=>{let e=N?{confirm:[g,M].map(h)}:{}
,t={id:l(),into:A,after:E.current,...e}
;await d(`POST /v1/sessions/{session}/merge`,{path:{session:S},body:t}),y(),n.choose(A),n.lists.refresh()
}
,I=O.problem.value??j.problem.value
;return m(s,{title:v(`merge.title`),action:O.data.value?.length?v(`merge`):void 0,disabled:C.value||!M||N&&P.value!==A,error:w.value||(I?u(I):``),onSubmit:()=>void T(F),onClose:y,children:[m(`p`,{children:v(D?O.data.value?.length===0?`merge.none`:`merge.hint`:`merge.take`)}),!!O.data.value?.length&&m(`fieldset`,{class:`options`,"aria-label":v(`merge.title`),children:O.data.value.map(e=>m(p,{name:`into`,value:e.session,checked:e.session===A,detail:i(e.started),onSelect:()=>k.value=e.session,children:e.subject??t(e.service)},e.session))}),N&&m(`label`,{class:`merge-confirm`,children:[m(`input`,{type:`checkbox`,checked:P.value===A,onChange:({currentTarget:e})=>P.value=e.checked?A:``}),v(`merge.confirm`,{source:x(g),target:x(M)})]})]})}
export{S as MergeDialog};