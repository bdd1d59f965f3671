import{n as e,r as t}from"./runs.js";import{i as n,n as r,t as D}from"./RunDetails.js";import{Cn as a,Dn as o,En as s,Jn as c,Nn as l,Qt as u,Sr as d,Tr as f,Tt as p,Ur as m,ft as h,ii as g,jr as _,mt as v,nr as y,pt as b,qr as x,ri as S,vt as C,wr as w}from"./shared.js";import{n as T,t as E}from"./ArgumentFields.js";import{i,t as O}from"./Values.js";var k=[`action_open`,`action_unresolved`,`no_proposal`,`no_action`]
;function A(e){let n=k.find(t=>t===e.code)
;if(n)return t(`error.${n}`);let r=e.detail?.replace(/arguments\/([^:]+):/g,(e,t)=>w(t))
;return e.code===`invalid_arguments`&&f(r??``)||v(e)}
function j(e){return b(()=>c(`GET /v1/sessions/{session}/actions`,{path:{session:e}}),e,l.value?.version).data.value?.actions??[]}
function M({desk:t,one:n}){return e(n.model.events.value).filter(({stage:e})=>e===`approval`||e===`unknown`).map(e=>s(N,{desk:t,one:n,run:e},`${e.proposed.seq} ${e.stage}`))}
function N({desk:e,one:n,run:r}){let{seq:c,action:l,at:f,needs_confirmation:g,is_repeat:v}=r.proposed
,{phase:b,audience:x,isClosed:S,customer:w}=n.facts.value
,T=n.model.events.value
,E=T.findLast(e=>e.type===`action`&&e.proposal===c)?.seq??c
,i=T.some(e=>e.type===`message`&&e.by===w&&e.seq>E)
,O=j(n.session).find(({name:e})=>e===l)?.parameters
,k=h(A)
,M=r.stage===`approval`
,N={session:n.session,proposal:c}
,P=async t=>{let r=d()
;M?await y(`POST /v1/sessions/{session}/actions/{proposal}/${t?`approve`:`decline`}`,{path:N,body:{id:r}}):await y(`POST /v1/sessions/{session}/actions/{proposal}/outcome`,{path:N,body:{id:r,happened:t}}),S&&(await n.readLateEvents(),e.lists.refresh())
}
,F=(e,n)=>s(p,{"aria-disabled":k.busy.value,onClick:({detail:t})=>t<2&&void k.run(()=>P(e)),children:t(n)})
,I=t(M?`approval`:`unknown`,{title:m(o(l))})
;return s(`section`,{class:`action-card`,"aria-label":I,tabIndex:0,children:[s(`h3`,{class:`row`,children:[s(M?u:a,{}),s(`span`,{class:`grow`,children:I}),s(`time`,{class:`soft small-text`,dateTime:f,children:_(f)})]}),s(`p`,{children:t(M?g?`approval.confirmed`:`approval.unconfirmed`:`unknown.hint`)}),M&&v&&s(`b`,{children:t(`approval.repeat`)}),M&&i&&s(`b`,{children:t(`approval.since`)}),s(D,{run:r,schema:O}),s(C,{text:k.error.value}),S||b===`open`&&x===`all`?s(`div`,{class:`row`,children:[F(!0,M?`approve`:`happened`),F(!1,M?`decline`:`notHappened`)]}):s(`p`,{class:`soft`,children:t(`notYours`)})]})}
function P({one:n}){let r=j(n.session)
,D=e(n.model.events.value)
;return r.length===0?null:s(`section`,{"aria-label":t(`actions`),children:[s(`h2`,{children:t(`actions`)}),r.map(e=>s(F,{session:n.session,action:e,runs:D.filter(({proposed:t})=>t.action===e.name)},e.name))]})}
function F({session:e,action:D,runs:a}){let o=a.at(-1)
,c=x(!1)
,l=S(null)
,u=()=>{l.current?.contains(document.activeElement)&&l.current.querySelector(`button`)?.focus(),c.value=!1
}
,{ended:d,stage:f}=o??{}
;return s(`div`,{ref:l,class:`action-item`,children:[s(p,{small:!0,"aria-expanded":c.value,onClick:()=>c.value=!c.value,children:s(`span`,{class:`cut`,children:w(D.name,D.title)})}),c.value&&s(I,{session:e,action:D,runs:a,onClose:u}),s(`p`,{role:`status`,class:`soft small-text`,children:o&&`${_((d??o.proposed).at)} · ${d&&d.outcome===f?n(d):t(`stage.${o.stage}`)}`}),o&&s(r,{run:o})]})}
function I({session:e,action:n,runs:r,onClose:a}){let o=i(n.parameters)
,c=x([])
,l=x(null)
,u=n.effect===`read`
,{busy:f,error:m,run:_}=h(A)
,v=S(null)
;g(()=>v.current?.querySelector(`.field`)?.focus(),[]),g(()=>void v.current?.scrollIntoView({block:`nearest`}),[l.value]);
let b=async t=>{t.preventDefault();
let r=T(t.currentTarget,o)
;if(c.value=r.invalid,r.invalid.length>0)return;if(!u&&!l.value){l.value=r.args;
return}let D={id:d(),action:n.name,arguments:r.args}
;await _(()=>y(`POST /v1/sessions/{session}/actions`,{path:{session:e},body:D}))&&a()
}
,w=r.filter(({stage:e})=>e===`ok`||e===`happened`)
;return s(`form`,{ref:v,class:`action-form`,onSubmit:e=>void b(e),onInput:()=>l.value=null,children:[s(`p`,{class:`soft`,children:n.description}),s(E,{parameters:o,invalid:c.value}),s(`div`,{role:`status`,children:[l.value&&w.length>0&&s(`div`,{class:`action-details action-repeat`,children:[s(`b`,{children:t(`run.repeat`)}),w.map(e=>s(D,{run:e,schema:n.parameters},e.proposed.seq))]}),l.value&&s(`div`,{class:`action-details`,children:[s(`b`,{children:t(`run.warning`)}),s(O,{value:l.value,labels:new Map(o.map(({name:e,label:t})=>[e,t]))})]})]}),s(C,{text:m.value}),s(`div`,{class:`row`,children:[s(p,{type:`submit`,"aria-disabled":f.value,onClick:e=>e.detail>1&&e.preventDefault(),children:t(u?`run.read`:l.value?`run.write`:`run.review`)}),f.value?s(`span`,{class:`soft`,children:t(`run.sending`)}):s(p,{bare:!0,onClick:a,children:t(`cancel`)})]})]})}
export{M as ActionCards,P as ActionPanel};