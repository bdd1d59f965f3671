import{i as e,r as t}from"./runs.js";import{i as n,n as r,t as i}from"./RunDetails.js";import{Br as k,En as o,Gt as s,Ir as c,Vn as l,Xn as u,Xr as d,Zr as f,_r as p,at as m,bn as M,dt as g,ei as _,gn as v,hr as y,it as b,ot as x,ti as S,vr as C,vt as w,wr as T,yn as E}from"./shared.js";import{n as D,t as O}from"./ArgumentFields.js";import{a,t as A}from"./Values.js";import{G as j,h}from"./work.js";var N=[`action_open`,`action_unresolved`,`no_proposal`,`no_action`]
;function P(t){let n=N.find(e=>e===t.code)
;if(n)return e(`error.${n}`);let r=t.detail?.replace(/arguments\/([^:]+):/g,(e,t)=>p(t))
;return t.code===`invalid_arguments`&&C(r??``)||x(t)}
function F(e){return m(()=>l(`GET /v1/sessions/{session}/actions`,{path:{session:e}}),e,o.value?.version).data.value?.actions??[]}
function I({desk:e,conversation:n}){return t(n.model.events.value).filter(({stage:e})=>e===`approval`||e===`unknown`).map(t=>E(L,{desk:e,conversation:n,run:t},`${t.proposed.seq} ${t.stage}`))}
function L({desk:t,conversation:n,run:r}){let{seq:k,action:o,at:l,needs_confirmation:d,is_repeat:f}=r.proposed
,{phase:p,audience:m,isClosed:_,customer:x}=n.facts.value
,S=n.model.events.value
,C=S.findLast(e=>e.type===`action`&&e.proposal===k)?.seq??k
,D=S.some(e=>e.type===`message`&&e.by===x&&e.seq>C)
,O=F(n.session).find(({name:e})=>e===o)?.parameters
,a=b(P)
,A=r.stage===`approval`
,j={session:n.session,proposal:k}
,h=async e=>{let r=y()
;A?await u(`POST /v1/sessions/{session}/actions/{proposal}/${e?`approve`:`decline`}`,{path:j,body:{id:r}}):await u(`POST /v1/sessions/{session}/actions/{proposal}/outcome`,{path:j,body:{id:r,happened:e}}),_&&(await n.readLateEvents(),t.lists.refresh())
}
,N=(t,n)=>E(w,{"aria-disabled":a.busy.value,onClick:({detail:e})=>e<2&&void a.run(()=>h(t)),children:e(n)})
,I=e(A?`approval`:`unknown`,{title:c(M(o))})
;return E(`section`,{class:`action-card`,"aria-label":I,tabIndex:0,children:[E(`h3`,{class:`row`,children:[E(A?s:v,{}),E(`span`,{class:`grow`,children:I}),E(`time`,{class:`soft small-text`,dateTime:l,children:T(l)})]}),E(`p`,{children:e(A?d?`approval.confirmed`:`approval.unconfirmed`:`unknown.hint`)}),A&&f&&E(`b`,{children:e(`approval.repeat`)}),A&&D&&E(`b`,{children:e(`approval.since`)}),E(i,{run:r,schema:O}),E(g,{text:a.error.value}),_||p===`open`&&m===`all`?E(`div`,{class:`row`,children:[N(!0,A?`approve`:`happened`),N(!1,A?`decline`:`notHappened`)]}):E(`p`,{class:`soft`,children:e(`notYours`)})]})}
var R=64
,z=({effect:e,bound:t,parameters:n})=>e===`read`&&t.length>0&&a(n).length===0
,B=t=>t.code===`invalid_arguments`?e(`lookup.unverified`):P(t)
;function V({conversation:t,action:{name:i,title:o},runs:s}){let{value:c}=t.facts
,{busy:l,error:d,run:f}=b(B)
,m=e=>f(()=>u(`POST /v1/sessions/{session}/actions`,{path:{session:t.session},body:{id:e,action:i}}))
,M=s.findLast(({proposed:e})=>e.action===i)
,g=j(c)||[...c.present.values()].some(({role:e})=>e===`bot`)
,v=!s.some(({stage:e})=>e===`running`||e===`customer`)
,x=!M&&h(c)&&v&&!g
,S=t.model.events.value.some(({type:e,by:t})=>e===`message`&&t===c.customer)
,C=`${s.length} ${c.link?.seq} ${S}`
,D=k(``)
;_(()=>{x&&!l.value&&D.value!==C&&(D.value=C,m(`once-${i}`.slice(0,R)))
},[x,C,l.value]);
let O=s.findLast(e=>e.proposed.action===i&&e.ended)
,a=l.value||M?.stage===`running`
,A=O?.ended&&O.stage!==`ok`?n(O.ended):``
,N=O?.ended?e(`lookup.asOf`,{time:T(O.ended.at)}):``
,P=a?e(`stage.running`):d.value||A||N
,F=p(i,o)
;return E(`section`,{class:`action-lookup`,"aria-label":F,children:[E(`h2`,{children:[F,h(c)&&E(w,{bare:!0,small:!0,"aria-disabled":a,onClick:()=>a||void m(y()),children:e(`lookup.refresh`)})]}),O?.stage===`ok`&&E(`div`,{children:E(r,{run:O})}),E(`p`,{role:`status`,class:`soft small-text`,children:h(c)?P:e(`lookup.unverified`)})]})}
function H({conversation:n}){let r=F(n.session)
,i=t(n.model.events.value)
,k=r.filter(e=>!z(e))
;return E(S,{children:[r.filter(z).map(e=>E(V,{conversation:n,action:e,runs:i},e.name)),k.length>0&&E(`section`,{"aria-label":e(`actions`),children:[E(`h2`,{children:e(`actions`)}),k.map(e=>E(U,{session:n.session,action:e,runs:i.filter(({proposed:t})=>t.action===e.name)},e.name))]})]})}
function U({session:t,action:i,runs:o}){let s=o.at(-1)
,c=k(!1)
,l=d(null)
,u=()=>{l.current?.contains(document.activeElement)&&l.current.querySelector(`button`)?.focus(),c.value=!1
}
,{ended:f,stage:m}=s??{}
;return E(`div`,{ref:l,class:`action-item`,children:[E(w,{small:!0,"aria-expanded":c.value,onClick:()=>c.value=!c.value,children:E(`span`,{class:`cut`,children:p(i.name,i.title)})}),c.value&&E(W,{session:t,action:i,runs:o,onClose:u}),E(`p`,{role:`status`,class:`soft small-text`,children:s&&`${T((f??s.proposed).at)} · ${f&&f.outcome===m?n(f):e(`stage.${s.stage}`)}`}),s&&E(r,{run:s})]})}
function W({session:t,action:n,runs:r,onClose:o}){let s=a(n.parameters)
,c=k([])
,l=k(null)
,p=n.effect===`read`
,{busy:m,error:M,run:_}=b(P)
,v=d(null)
;f(()=>v.current?.querySelector(`.field`)?.focus(),[]),f(()=>void v.current?.scrollIntoView({block:`nearest`}),[l.value]);
let x=async e=>{e.preventDefault();
let r=D(e.currentTarget,s)
;if(c.value=r.invalid,r.invalid.length>0)return;if(!p&&!l.value){l.value=r.args;
return}let i={id:y(),action:n.name,arguments:r.args}
;await _(()=>u(`POST /v1/sessions/{session}/actions`,{path:{session:t},body:i}))&&o()
}
,S=r.filter(({stage:e})=>e===`ok`||e===`happened`)
;return E(`form`,{ref:v,class:`action-form`,onSubmit:e=>void x(e),onInput:()=>l.value=null,children:[E(`p`,{class:`soft`,children:n.description}),E(O,{parameters:s,invalid:c.value}),E(`div`,{role:`status`,children:[l.value&&S.length>0&&E(`div`,{class:`action-details action-repeat`,children:[E(`b`,{children:e(`run.repeat`)}),S.map(e=>E(i,{run:e,schema:n.parameters},e.proposed.seq))]}),l.value&&E(`div`,{class:`action-details`,children:[E(`b`,{children:e(`run.warning`)}),E(A,{value:l.value,labels:new Map(s.map(({name:e,label:t})=>[e,t]))})]})]}),E(g,{text:M.value}),E(`div`,{class:`row`,children:[E(w,{type:`submit`,"aria-disabled":m.value,onClick:e=>e.detail>1&&e.preventDefault(),children:e(p?`run.read`:l.value?`run.write`:`run.review`)}),m.value?E(`span`,{class:`soft`,children:e(`run.sending`)}):E(w,{bare:!0,onClick:o,children:e(`cancel`)})]})]})}
export{I as ActionCards,H as ActionPanel};