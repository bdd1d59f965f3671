import{c as e,i as t,o as n,t as r}from"./Values.js";import{i,n as a,t as o}from"./RunDetails.js";import{Cn as s,Dn as c,Dr as l,En as u,Kr as d,Or as f,Pn as p,Pr as m,Qt as h,Tr as g,Tt as _,Xr as v,Zn as y,ar as b,ft as x,mt as S,oi as C,pt as w,si as T,vt as E}from"./shared.js";import{n as D,t as O}from"./ArgumentFields.js";var k=[`action_open`,`action_unresolved`,`no_proposal`,`no_action`]
;function A(t){let n=k.find(e=>e===t.code)
;return n?e(`error.${n}`):t.code===`invalid_arguments`&&f(t.detail??``)||S(t)}
function j(e){return w(()=>y(`GET /v1/sessions/{session}/actions`,{path:{session:e}}),e,p.value?.version).data.value?.actions??[]}
function M({desk:e,one:n}){return t(n.model.events.value).filter(({stage:e})=>e===`approval`||e===`unknown`).map(t=>u(N,{desk:e,one:n,run:t},`${t.proposed.seq} ${t.stage}`))}
function N({desk:t,one:n,run:r}){let{seq:i,action:a,at:l,needs_confirmation:f,is_repeat:p}=r.proposed
,{phase:v,audience:y,isClosed:S,customer:C}=n.facts.value
,w=n.model.events.value
,T=w.findLast(e=>e.type===`action`&&e.proposal===i)?.seq??i
,D=w.some(e=>e.type===`message`&&e.by===C&&e.seq>T)
,O=j(n.session).find(({name:e})=>e===a)?.parameters
,k=x(A)
,M=r.stage===`approval`
,N={session:n.session,proposal:i}
,P=async e=>{let r=g()
;M?await b(`POST /v1/sessions/{session}/actions/{proposal}/${e?`approve`:`decline`}`,{path:N,body:{id:r}}):await b(`POST /v1/sessions/{session}/actions/{proposal}/outcome`,{path:N,body:{id:r,happened:e}}),S&&(await n.readLateEvents(),t.lists.refresh())
}
,F=(t,n)=>u(_,{"aria-disabled":k.busy.value,onClick:({detail:e})=>e<2&&void k.run(()=>P(t)),children:e(n)})
,I=e(M?`approval`:`unknown`,{title:d(c(a))})
;return u(`section`,{class:`action-card`,"aria-label":I,tabIndex:0,children:[u(`h3`,{class:`row`,children:[u(M?h:s,{}),u(`span`,{class:`grow`,children:I}),u(`time`,{class:`soft small-text`,dateTime:l,children:m(l)})]}),u(`p`,{children:e(M?f?`approval.confirmed`:`approval.unconfirmed`:`unknown.hint`)}),M&&p&&u(`b`,{children:e(`approval.repeat`)}),M&&D&&u(`b`,{children:e(`approval.since`)}),u(o,{run:r,schema:O}),u(E,{text:k.error.value}),S||v===`open`&&y===`all`?u(`div`,{class:`row`,children:[F(!0,M?`approve`:`happened`),F(!1,M?`decline`:`notHappened`)]}):u(`p`,{class:`soft`,children:e(`notYours`)})]})}
function P({one:n}){let r=j(n.session)
,i=t(n.model.events.value)
;return r.length===0?null:u(`section`,{"aria-label":e(`actions`),children:[u(`h2`,{children:e(`actions`)}),r.map(e=>u(F,{session:n.session,action:e,runs:i.filter(({proposed:t})=>t.action===e.name)},e.name))]})}
function F({session:t,action:n,runs:r}){let o=r.at(-1)
,s=v(!1)
,c=C(null)
,d=()=>{c.current?.contains(document.activeElement)&&c.current.querySelector(`button`)?.focus(),s.value=!1
}
,{ended:f,stage:p}=o??{}
;return u(`div`,{ref:c,class:`action-item`,children:[u(_,{small:!0,"aria-expanded":s.value,onClick:()=>s.value=!s.value,children:u(`span`,{class:`cut`,children:l(n.name,n.title)})}),s.value&&u(I,{session:t,action:n,runs:r,onClose:d}),u(`p`,{role:`status`,class:`soft small-text`,children:o&&`${m((f??o.proposed).at)} · ${f&&f.outcome===p?i(f):e(`stage.${o.stage}`)}`}),o&&u(a,{run:o})]})}
function I({session:t,action:i,runs:a,onClose:s}){let c=n(i.parameters)
,l=v([])
,d=v(null)
,f=i.effect===`read`
,{busy:p,error:m,run:h}=x(A)
,y=C(null)
;T(()=>y.current?.querySelector(`.field`)?.focus(),[]),T(()=>void y.current?.scrollIntoView({block:`nearest`}),[d.value]);
let S=async e=>{e.preventDefault();
let n=D(e.currentTarget,c)
;if(l.value=n.invalid,n.invalid.length>0)return;if(!f&&!d.value){d.value=n.args;
return}let r={id:g(),action:i.name,arguments:n.args}
;await h(()=>b(`POST /v1/sessions/{session}/actions`,{path:{session:t},body:r}))&&s()
}
,w=a.filter(({stage:e})=>e===`ok`||e===`happened`)
;return u(`form`,{ref:y,class:`action-form`,onSubmit:e=>void S(e),onInput:()=>d.value=null,children:[u(`p`,{class:`soft`,children:i.description}),u(O,{parameters:c,invalid:l.value}),u(`div`,{role:`status`,children:[d.value&&w.length>0&&u(`div`,{class:`action-details action-repeat`,children:[u(`b`,{children:e(`run.repeat`)}),w.map(e=>u(o,{run:e,schema:i.parameters},e.proposed.seq))]}),d.value&&u(`div`,{class:`action-details`,children:[u(`b`,{children:e(`run.warning`)}),u(r,{value:d.value,labels:new Map(c.map(({name:e,label:t})=>[e,t]))})]})]}),u(E,{text:m.value}),u(`div`,{class:`row`,children:[u(_,{type:`submit`,"aria-disabled":p.value,onClick:e=>e.detail>1&&e.preventDefault(),children:e(f?`run.read`:d.value?`run.write`:`run.review`)}),p.value?u(`span`,{class:`soft`,children:e(`run.sending`)}):u(_,{bare:!0,onClick:s,children:e(`cancel`)})]})]})}
export{M as ActionCards,P as ActionPanel};