import{En as e,Gn as t,Kr as n,Tr as r,Xr as i,Zn as a,ar as o,bt as s,dt as c,ft as l,oi as u,pt as d,yt as f}from"./shared.js";import{C as p,at as m,rt as h}from"./channels.js";import{V as g}from"./work.js";var _=50
;async function v({session:e,facts:t}){let{entries:n}=await a(`GET /v1/inbox`,{query:{contact_of:e,limit:_}})
,r=n.filter(e=>e.channel===t.peek().channel)
,i=await Promise.all(r.map(e=>p(e.session).catch(()=>null)))
;return r.filter((e,t)=>!i[t]?.forwarded_from)}
function y(e){let t=n(h(e))
;return m(e)?g(`merge.unverified`,{address:t}):t}
function b({desk:n,one:a,address:m,onClose:_}){let{session:b}=a
,{busy:x,error:S,run:C}=l()
,w=u(a.lastShown)
,T=d(()=>v(a),b)
,E=i(``)
,D=E.value||T.data.value?.length===1&&T.data.value[0]?.session||``
,O=d(async()=>D?p(D):null,D)
,k=O.data.value?.address
,A=!!k&&y(k)!==y(m)
,j=i(``)
,M=async()=>{let e=A?{confirm:[m,k].map(h)}:{}
,t={id:r(),into:D,after:w.current,...e}
;await o(`POST /v1/sessions/{session}/merge`,{path:{session:b},body:t}),_(),n.choose(D),n.lists.refresh()
}
,N=T.problem.value??O.problem.value
;return e(f,{title:g(`merge.title`),action:T.data.value?.length?g(`merge`):void 0,disabled:x.value||!k||A&&j.value!==D,error:S.value||(N?c(N):``),onSubmit:()=>void C(M),onClose:_,children:[e(`p`,{children:g(T.data.value?.length===0?`merge.none`:`merge.hint`)}),!!T.data.value?.length&&e(`fieldset`,{class:`options`,"aria-label":g(`merge.title`),children:T.data.value.map(n=>e(s,{name:`into`,value:n.session,checked:n.session===D,detail:n.preview?.text??``,onSelect:()=>E.value=n.session,children:n.subject??t(n.service)},n.session))}),A&&e(`label`,{class:`merge-confirm`,children:[e(`input`,{type:`checkbox`,checked:j.value===D,onChange:({currentTarget:e})=>j.value=e.checked?D:``}),g(`merge.confirm`,{source:y(m),target:y(k)})]})]})}
export{b as MergeDialog};