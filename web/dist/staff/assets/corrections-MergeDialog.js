import{Br as e,Fn as t,Ir as n,Vn as r,Xn as i,Xr as a,at as o,ft as s,hr as c,it as l,pt as u,rt as d,yn as f}from"./shared.js";import{C,at as m,rt as h}from"./channels.js";import{W as g}from"./work.js";var _=50
;async function v({session:e,facts:t}){let{entries:n}=await r(`GET /v1/inbox`,{query:{contact_of:e,limit:_}})
,i=n.filter(e=>e.channel===t.peek().channel)
,a=await Promise.all(i.map(e=>C(e.session).catch(()=>null)))
;return i.filter((e,t)=>!a[t]?.forwarded_from)}
function y(e){let t=n(h(e))
;return m(e)?g(`merge.unverified`,{address:t}):t}
function b({desk:n,conversation:r,address:m,onClose:_}){let{session:b}=r
,{busy:x,error:S,run:p}=l()
,w=a(r.lastShown)
,T=o(()=>v(r),b)
,E=e(``)
,D=E.value||T.data.value?.length===1&&T.data.value[0]?.session||``
,O=o(async()=>D?C(D):null,D)
,k=O.data.value?.address
,A=!!k&&y(k)!==y(m)
,j=e(``)
,M=async()=>{let e=A?{confirm:[m,k].map(h)}:{}
,t={id:c(),into:D,after:w.current,...e}
;await i(`POST /v1/sessions/{session}/merge`,{path:{session:b},body:t}),_(),n.choose(D),n.lists.refresh()
}
,N=T.problem.value??O.problem.value
;return f(s,{title:g(`merge.title`),action:T.data.value?.length?g(`merge`):void 0,disabled:x.value||!k||A&&j.value!==D,error:S.value||(N?d(N):``),onSubmit:()=>void p(M),onClose:_,children:[f(`p`,{children:g(T.data.value?.length===0?`merge.none`:`merge.hint`)}),!!T.data.value?.length&&f(`fieldset`,{class:`options`,"aria-label":g(`merge.title`),children:T.data.value.map(e=>f(u,{name:`into`,value:e.session,checked:e.session===D,detail:e.preview?.text??``,onSelect:()=>E.value=e.session,children:e.subject??t(e.service)},e.session))}),A&&f(`label`,{class:`merge-confirm`,children:[f(`input`,{type:`checkbox`,checked:j.value===D,onChange:({currentTarget:e})=>j.value=e.checked?D:``}),g(`merge.confirm`,{source:y(m),target:y(k)})]})]})}
export{b as MergeDialog};