import{c as e,i as t,o as n,t as r}from"./Values.js";import{i,n as a,t as o}from"./RunDetails.js";import{Cn as s,Dn as c,En as l,Jn as u,Nn as d,Qt as f,Sr as p,Tr as m,Tt as h,Ur as g,ft as _,ii as v,jr as y,mt as b,nr as x,pt as S,qr as C,ri as w,vt as T,wr as E}from"./shared.js";import{n as D,t as O}from"./ArgumentFields.js";var k=[`action_open`,`action_unresolved`,`no_proposal`,`no_action`]
;function A(t){let n=k.find(e=>e===t.code)
;if(n)return e(`error.${n}`);let r=t.detail?.replace(/arguments\/([^:]+):/g,(e,t)=>E(t))
;return t.code===`invalid_arguments`&&m(r??``)||b(t)}
function j(e){return S(()=>u(`GET /v1/sessions/{session}/actions`,{path:{session:e}}),e,d.value?.version).data.value?.actions??[]}
function M({desk:e,one:n}){return t(n.model.events.value).filter(({stage:e})=>e===`approval`||e===`unknown`).map(t=>l(N,{desk:e,one:n,run:t},`${t.proposed.seq} ${t.stage}`))}
function N({desk:t,one:n,run:r}){let{seq:i,action:a,at:u,needs_confirmation:d,is_repeat:m}=r.proposed
,{phase:v,audience:b,isClosed:S,customer:C}=n.facts.value
,w=n.model.events.value
,E=w.findLast(e=>e.type===`action`&&e.proposal===i)?.seq??i
,D=w.some(e=>e.type===`message`&&e.by===C&&e.seq>E)
,O=j(n.session).find(({name:e})=>e===a)?.parameters
,k=_(A)
,M=r.stage===`approval`
,N={session:n.session,proposal:i}
,P=async e=>{let r=p()
;M?await x(`POST /v1/sessions/{session}/actions/{proposal}/${e?`approve`:`decline`}`,{path:N,body:{id:r}}):await x(`POST /v1/sessions/{session}/actions/{proposal}/outcome`,{path:N,body:{id:r,happened:e}}),S&&(await n.readLateEvents(),t.lists.refresh())
}
,F=(t,n)=>l(h,{"aria-disabled":k.busy.value,onClick:({detail:e})=>e<2&&void k.run(()=>P(t)),children:e(n)})
,I=e(M?`approval`:`unknown`,{title:g(c(a))})
;return l(`section`,{class:`action-card`,"aria-label":I,tabIndex:0,children:[l(`h3`,{class:`row`,children:[l(M?f:s,{}),l(`span`,{class:`grow`,children:I}),l(`time`,{class:`soft small-text`,dateTime:u,children:y(u)})]}),l(`p`,{children:e(M?d?`approval.confirmed`:`approval.unconfirmed`:`unknown.hint`)}),M&&m&&l(`b`,{children:e(`approval.repeat`)}),M&&D&&l(`b`,{children:e(`approval.since`)}),l(o,{run:r,schema:O}),l(T,{text:k.error.value}),S||v===`open`&&b===`all`?l(`div`,{class:`row`,children:[F(!0,M?`approve`:`happened`),F(!1,M?`decline`:`notHappened`)]}):l(`p`,{class:`soft`,children:e(`notYours`)})]})}
function P({one:n}){let r=j(n.session)
,i=t(n.model.events.value)
;return r.length===0?null:l(`section`,{"aria-label":e(`actions`),children:[l(`h2`,{children:e(`actions`)}),r.map(e=>l(F,{session:n.session,action:e,runs:i.filter(({proposed:t})=>t.action===e.name)},e.name))]})}
function F({session:t,action:n,runs:r}){let o=r.at(-1)
,s=C(!1)
,c=w(null)
,u=()=>{c.current?.contains(document.activeElement)&&c.current.querySelector(`button`)?.focus(),s.value=!1
}
,{ended:d,stage:f}=o??{}
;return l(`div`,{ref:c,class:`action-item`,children:[l(h,{small:!0,"aria-expanded":s.value,onClick:()=>s.value=!s.value,children:l(`span`,{class:`cut`,children:E(n.name,n.title)})}),s.value&&l(I,{session:t,action:n,runs:r,onClose:u}),l(`p`,{role:`status`,class:`soft small-text`,children:o&&`${y((d??o.proposed).at)} · ${d&&d.outcome===f?i(d):e(`stage.${o.stage}`)}`}),o&&l(a,{run:o})]})}
function I({session:t,action:i,runs:a,onClose:s}){let c=n(i.parameters)
,u=C([])
,d=C(null)
,f=i.effect===`read`
,{busy:m,error:g,run:y}=_(A)
,b=w(null)
;v(()=>b.current?.querySelector(`.field`)?.focus(),[]),v(()=>void b.current?.scrollIntoView({block:`nearest`}),[d.value]);
let S=async e=>{e.preventDefault();
let n=D(e.currentTarget,c)
;if(u.value=n.invalid,n.invalid.length>0)return;if(!f&&!d.value){d.value=n.args;
return}let r={id:p(),action:i.name,arguments:n.args}
;await y(()=>x(`POST /v1/sessions/{session}/actions`,{path:{session:t},body:r}))&&s()
}
,E=a.filter(({stage:e})=>e===`ok`||e===`happened`)
;return l(`form`,{ref:b,class:`action-form`,onSubmit:e=>void S(e),onInput:()=>d.value=null,children:[l(`p`,{class:`soft`,children:i.description}),l(O,{parameters:c,invalid:u.value}),l(`div`,{role:`status`,children:[d.value&&E.length>0&&l(`div`,{class:`action-details action-repeat`,children:[l(`b`,{children:e(`run.repeat`)}),E.map(e=>l(o,{run:e,schema:i.parameters},e.proposed.seq))]}),d.value&&l(`div`,{class:`action-details`,children:[l(`b`,{children:e(`run.warning`)}),l(r,{value:d.value,labels:new Map(c.map(({name:e,label:t})=>[e,t]))})]})]}),l(T,{text:g.value}),l(`div`,{class:`row`,children:[l(h,{type:`submit`,"aria-disabled":m.value,onClick:e=>e.detail>1&&e.preventDefault(),children:e(f?`run.read`:d.value?`run.write`:`run.review`)}),m.value?l(`span`,{class:`soft`,children:e(`run.sending`)}):l(h,{bare:!0,onClick:s,children:e(`cancel`)})]})]})}
export{M as ActionCards,P as ActionPanel};