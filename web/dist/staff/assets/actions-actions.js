import{c as e,i as t,o as n}from"./Values.js";import{i as r,n as i,t as a}from"./RunDetails.js";import{Cn as o,Dn as s,Dr as c,En as l,Kr as u,Or as d,Pn as f,Pr as p,Qt as m,Tr as h,Tt as g,Xr as _,Zn as v,ar as y,ft as b,mt as x,oi as S,pt as C,si as w,vt as T}from"./shared.js";import{n as E,t as D}from"./ArgumentFields.js";var O=[`action_open`,`action_unresolved`,`no_proposal`,`no_action`]
;function k(t){let n=O.find(e=>e===t.code)
;return n?e(`error.${n}`):t.code===`invalid_arguments`&&d(t.detail??``)||x(t)}
function A(e){return C(()=>v(`GET /v1/sessions/{session}/actions`,{path:{session:e}}),e,f.value?.version).data.value?.actions??[]}
function j({desk:e,one:n}){return t(n.model.events.value).filter(({stage:e})=>e===`approval`||e===`unknown`).map(t=>l(M,{desk:e,one:n,run:t},`${t.proposed.seq} ${t.stage}`))}
function M({desk:t,one:n,run:r}){let{seq:i,action:c,at:d,needs_confirmation:f,is_repeat:_}=r.proposed
,{phase:v,audience:x,isClosed:S}=n.facts.value
,C=A(n.session).find(({name:e})=>e===c)?.parameters
,w=b(k)
,E=r.stage===`approval`
,D={session:n.session,proposal:i}
,O=async e=>{let r=h()
;E?await y(`POST /v1/sessions/{session}/actions/{proposal}/${e?`approve`:`decline`}`,{path:D,body:{id:r}}):await y(`POST /v1/sessions/{session}/actions/{proposal}/outcome`,{path:D,body:{id:r,happened:e}}),S&&(await n.readLateEvents(),t.lists.refresh())
}
,j=(t,n)=>l(g,{"aria-disabled":w.busy.value,onClick:({detail:e})=>e<2&&void w.run(()=>O(t)),children:e(n)})
,M=e(E?`approval`:`unknown`,{title:u(s(c))})
;return l(`section`,{class:`action-card`,"aria-label":M,tabIndex:0,children:[l(`h3`,{class:`row`,children:[l(E?m:o,{}),l(`span`,{class:`grow`,children:M}),l(`time`,{class:`soft small-text`,dateTime:d,children:p(d)})]}),l(`p`,{children:e(E?f?`approval.confirmed`:`approval.unconfirmed`:`unknown.hint`)}),E&&_&&l(`b`,{children:e(`approval.repeat`)}),l(a,{run:r,schema:C}),l(T,{text:w.error.value}),S||v===`open`&&x===`all`?l(`div`,{class:`row`,children:[j(!0,E?`approve`:`happened`),j(!1,E?`decline`:`notHappened`)]}):l(`p`,{class:`soft`,children:e(`notYours`)})]})}
function N({one:n}){let r=A(n.session)
,i=t(n.model.events.value)
;return r.length===0?null:l(`section`,{"aria-label":e(`actions`),children:[l(`h2`,{children:e(`actions`)}),r.map(e=>l(P,{session:n.session,action:e,latest:i.findLast(({proposed:t})=>t.action===e.name)},e.name))]})}
function P({session:t,action:n,latest:a}){let o=_(!1)
,s=S(null)
,u=()=>{s.current?.contains(document.activeElement)&&s.current.querySelector(`button`)?.focus(),o.value=!1
}
,{ended:d,stage:f}=a??{}
;return l(`div`,{ref:s,class:`action-item`,children:[l(g,{small:!0,"aria-expanded":o.value,onClick:()=>o.value=!o.value,children:l(`span`,{class:`cut`,children:c(n.name,n.title)})}),o.value&&l(F,{session:t,action:n,onClose:u}),l(`p`,{role:`status`,class:`soft small-text`,children:a&&`${p((d??a.proposed).at)} · ${d&&d.outcome===f?r(d):e(`stage.${a.stage}`)}`}),a&&l(i,{run:a})]})}
function F({session:t,action:r,onClose:i}){let a=n(r.parameters)
,o=_([])
,{busy:s,error:c,run:u}=b(k)
,d=S(null)
;w(()=>{d.current?.querySelector(`.field`)?.focus(),d.current?.scrollIntoView({block:`nearest`})
},[]);
let f=async e=>{e.preventDefault();
let n=E(e.currentTarget,a)
;if(o.value=n.invalid,n.invalid.length>0)return;let s={id:h(),action:r.name,arguments:n.args}
;await u(()=>y(`POST /v1/sessions/{session}/actions`,{path:{session:t},body:s}))&&i()
}
,p=r.effect===`read`
;return l(`form`,{ref:d,class:`action-form`,onSubmit:e=>void f(e),children:[l(`p`,{class:`soft`,children:r.description}),l(D,{parameters:a,invalid:o.value}),!p&&l(`p`,{children:e(`run.warning`)}),l(T,{text:c.value}),l(`div`,{class:`row`,children:[l(g,{type:`submit`,"aria-disabled":s.value,children:e(p?`run.read`:`run.write`)}),s.value?l(`span`,{class:`soft`,children:e(`run.sending`)}):l(g,{bare:!0,onClick:i,children:e(`cancel`)})]})]})}
export{j as ActionCards,N as ActionPanel};