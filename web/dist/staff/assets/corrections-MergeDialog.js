import{En as e,Gr as t,Wn as n,Xn as r,Yr as i,ai as a,bt as o,dt as s,ft as c,ir as l,pt as u,wr as d,yt as f}from"./shared.js";import{S as p,it as m,nt as h}from"./channels.js";import{V as g}from"./work.js";var _=50
;async function v({session:e,facts:t}){let{entries:n}=await r(`GET /v1/inbox`,{query:{contact_of:e,limit:_}})
;return n.filter(e=>e.channel===t.peek().channel)}
function y(e){let n=t(h(e))
;return m(e)?g(`merge.unverified`,{address:n}):n}
function b({desk:t,one:r,address:m,onClose:_}){let{session:b}=r
,{busy:x,error:S,run:C}=c()
,w=a(r.lastShown)
,T=u(()=>v(r),b)
,E=i(``)
,D=E.value||T.data.value?.length===1&&T.data.value[0]?.session||``
,O=u(async()=>D?p(D):null,D)
,k=O.data.value?.address
,A=!!k&&y(k)!==y(m)
,j=i(``)
,M=async()=>{let e=A?{confirm:[m,k].map(h)}:{}
,n={id:d(),into:D,after:w.current,...e}
;await l(`POST /v1/sessions/{session}/merge`,{path:{session:b},body:n}),_(),t.choose(D),t.lists.refresh()
}
,N=T.problem.value??O.problem.value
;return e(f,{title:g(`merge.title`),action:T.data.value?.length?g(`merge`):void 0,disabled:x.value||!k||A&&j.value!==D,error:S.value||(N?s(N):``),onSubmit:()=>void C(M),onClose:_,children:[e(`p`,{children:g(T.data.value?.length===0?`merge.none`:`merge.hint`)}),!!T.data.value?.length&&e(`fieldset`,{class:`options`,"aria-label":g(`merge.title`),children:T.data.value.map(t=>e(o,{name:`into`,value:t.session,checked:t.session===D,detail:t.preview?.text??``,onSelect:()=>E.value=t.session,children:t.subject??n(t.service)},t.session))}),A&&e(`label`,{class:`merge-confirm`,children:[e(`input`,{type:`checkbox`,checked:j.value===D,onChange:({currentTarget:e})=>j.value=e.checked?D:``}),g(`merge.confirm`,{source:y(m),target:y(k)})]})]})}
export{b as MergeDialog};