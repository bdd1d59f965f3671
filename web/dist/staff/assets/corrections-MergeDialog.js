import{$r as e,En as t,Ur as n,Wn as r,Xn as i,bt as a,dt as o,ft as s,ir as c,pt as l,vr as u,yt as d,zr as f}from"./shared.js";import{H as p,V as m,d as h}from"./channels.js";import{C as g}from"./work.js";var _=50
;async function v({session:e,facts:t}){let{entries:n}=await i(`GET /v1/inbox`,{query:{contact_of:e,limit:_}})
;return n.filter(e=>e.channel===t.peek().channel)}
function y(e){let t=f(m(e))
;return p(e)?g(`merge.unverified`,{address:t}):t}
function b({desk:i,one:f,address:p,onClose:_}){let{session:b}=f
,{busy:x,error:S,run:C}=s()
,w=e(f.lastShown)
,T=l(()=>v(f),b)
,E=n(``)
,D=E.value||T.data.value?.length===1&&T.data.value[0]?.session||``
,O=l(async()=>D?h(D):null,D)
,k=O.data.value?.address
,A=!!k&&y(k)!==y(p)
,j=n(``)
,M=async()=>{let e=A?{confirm:[p,k].map(m)}:{}
,t={id:u(),into:D,after:w.current,...e}
;await c(`POST /v1/sessions/{session}/merge`,{path:{session:b},body:t}),_(),i.choose(D),i.lists.refresh()
}
,N=T.problem.value??O.problem.value
;return t(d,{title:g(`merge.title`),action:T.data.value?.length?g(`merge`):void 0,disabled:x.value||!k||A&&j.value!==D,error:S.value||(N?o(N):``),onSubmit:()=>void C(M),onClose:_,children:[t(`p`,{children:g(T.data.value?.length===0?`merge.none`:`merge.hint`)}),!!T.data.value?.length&&t(`fieldset`,{class:`options`,"aria-label":g(`merge.title`),children:T.data.value.map(e=>t(a,{name:`into`,value:e.session,checked:e.session===D,detail:e.preview?.text??``,onSelect:()=>E.value=e.session,children:e.subject??r(e.service)},e.session))}),A&&t(`label`,{class:`merge-confirm`,children:[t(`input`,{type:`checkbox`,checked:j.value===D,onChange:({currentTarget:e})=>j.value=e.checked?D:``}),g(`merge.confirm`,{source:y(p),target:y(k)})]})]})}
export{b as MergeDialog};