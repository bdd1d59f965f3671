import{En as e,Hn as t,Jn as n,Sr as r,Ur as i,bt as a,dt as o,ft as s,nr as c,pt as l,qr as u,ri as d,yt as f}from"./shared.js";import{C,at as m,rt as h}from"./channels.js";import{B as g}from"./work.js";var _=50
;async function v({session:e,facts:t}){let{entries:r}=await n(`GET /v1/inbox`,{query:{contact_of:e,limit:_}})
,i=r.filter(e=>e.channel===t.peek().channel)
,a=await Promise.all(i.map(e=>C(e.session).catch(()=>null)))
;return i.filter((e,t)=>!a[t]?.forwarded_from)}
function y(e){let t=i(h(e))
;return m(e)?g(`merge.unverified`,{address:t}):t}
function b({desk:n,one:i,address:m,onClose:_}){let{session:b}=i
,{busy:x,error:S,run:p}=s()
,w=d(i.lastShown)
,T=l(()=>v(i),b)
,E=u(``)
,D=E.value||T.data.value?.length===1&&T.data.value[0]?.session||``
,O=l(async()=>D?C(D):null,D)
,k=O.data.value?.address
,A=!!k&&y(k)!==y(m)
,j=u(``)
,M=async()=>{let e=A?{confirm:[m,k].map(h)}:{}
,t={id:r(),into:D,after:w.current,...e}
;await c(`POST /v1/sessions/{session}/merge`,{path:{session:b},body:t}),_(),n.choose(D),n.lists.refresh()
}
,N=T.problem.value??O.problem.value
;return e(f,{title:g(`merge.title`),action:T.data.value?.length?g(`merge`):void 0,disabled:x.value||!k||A&&j.value!==D,error:S.value||(N?o(N):``),onSubmit:()=>void p(M),onClose:_,children:[e(`p`,{children:g(T.data.value?.length===0?`merge.none`:`merge.hint`)}),!!T.data.value?.length&&e(`fieldset`,{class:`options`,"aria-label":g(`merge.title`),children:T.data.value.map(n=>e(a,{name:`into`,value:n.session,checked:n.session===D,detail:n.preview?.text??``,onSelect:()=>E.value=n.session,children:n.subject??t(n.service)},n.session))}),A&&e(`label`,{class:`merge-confirm`,children:[e(`input`,{type:`checkbox`,checked:j.value===D,onChange:({currentTarget:e})=>j.value=e.checked?D:``}),g(`merge.confirm`,{source:y(m),target:y(k)})]})]})}
export{b as MergeDialog};