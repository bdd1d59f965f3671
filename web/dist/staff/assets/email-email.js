import{a as e,i as t,n,o,r,t as a}from"./Recipients.js";import{Br as i,En as O,Tn as c,ar as l,ft as u,it as d,qr as C,ti as p,vt as m,yn as h,yt as g}from"./shared.js";import{A,G as v,I,J as b,L,M,N,R,U,W,j,k,s,x,z}from"./channels.js";import{A as S,f,o as P}from"./talk.js";import{M as F,T}from"./work.js";var _=e=>e.getAll(`forward`).map(String)
;function w(e){let{amendments:t}=x(e).value
;return e.events.value.flatMap(n=>{let{isRetracted:o,isGone:r}=t.get(`attachment`in n&&n.attachment||n.seq)??{}
,a=n.type===`message`||n.type===`notice`&&n.kind===`file`&&n.here
,i=n.type===`message`?x(e).value.events.find(({seq:e})=>e===n.seq):n
,O=a&&n.audience===`all`&&!o&&!r&&i&&S(i)
;return O?[{model:e,event:n,text:O}]:[]})}
var D=({events:e})=>e.value.find(e=>e.type===`created`)?.forwarded_from
;function B({model:e,through:t,draft:n}){let o=C(()=>e.events.peek().at(-1)?.seq??0,[e])
,r=[...s(e,t).value.flatMap(({model:e})=>e??[]),e].flatMap(w).sort((e,t)=>Date.parse(e.event.at)-Date.parse(t.event.at))
;return h(`fieldset`,{class:`options forwarded`,children:[h(`legend`,{children:b(`new.include`)}),h(`div`,{class:`scrolls`,children:r.map(({model:t,event:r,text:a})=>{let i=`${t.session} ${r.seq}`
,O=t.party(r.by)?.role===`customer`&&D(t)===D(e)&&(t!==e||r.seq<=o)
;return h(`label`,{class:`option`,children:[h(`input`,{type:`checkbox`,name:`forward`,value:i,checked:n.options.included?.includes(i)??O,onChange:({currentTarget:{form:e}})=>e&&n.change({included:_(new FormData(e))})}),h(`span`,{class:`grow`,children:[h(`span`,{class:`quoted`,dir:`auto`,children:a}),h(`span`,{class:`small-text soft`,children:P(r,t)})]})]},i)})})]})}
var V=({forward:e,identifiers:t})=>e?`session.${e.model.session}.draft.forward`:`session.new.to.${t[0]?.value??``}`
;function H({desk:e,recipient:n}){let{forward:i}=n
,C=M(O.value?.channels,n)
,v=new F(e.store,V(n))
,{options:I}=v
,R=I.nick??f(n.name)
,U=C.find(e=>e.channel===I.channel)??A(C,n)
,W=!!U&&j(U)
,{busy:s,error:x,run:z}=d(e=>(function(e,t,n){return e.code===`session_open`?b(t?`new.openSubject`:`new.open`):e.status===422&&e.field===`to`&&t?b(`new.badAddress`):e.status===422&&e.field===`forward`?b(`new.badSelection`):e.code===`not_allowed`&&e.field===`to`?b(`new.blocked`):T(e,n)})(e,W,v))
;if(!U)return null;let{subject:S=i?.subject?`Fwd: ${i.subject}`:``}=I
,P=I.to?.[U.channel]??k(U,n)
,w=W?U.channel:``
,D=()=>e.newMessage.value=null
;return h(u,{title:b(i?`email.forward`:`new.title`),action:b(`new.send`),disabled:s.value,error:x.value,onSubmit:o=>{let r=W&&P!==k(U,n)?void 0:R.trim()||void 0
,a={channel:U.channel,to:P,nick:r,...o.has(`template`)&&L(o),...W&&{subject:S,cc:v.copies({}).cc},...i&&{forward:function(e,t,n){let o=_(e)
;n.change({included:o});
let r=o.map(e=>e.split(` `))
,a=e=>({session:e,messages:r.filter(([t])=>t===e).map(([,e])=>Number(e))})
,i=[...new Set(r.map(([e])=>e))].filter(e=>e!==t).map(a)
;return{...a(t),...i.length>0&&{related:i}}}(o,i.model.session,v)}}
;z(async()=>{let o=await t(e,v,{route:`POST /v1/sessions`,channel:w,fields:a})
;e.newMessage.peek()===n&&D(),e.showAssigned(o)
})
},onClose:D,extra:(v.text.value||v.files.length>0)&&h(m,{bare:!0,disabled:s.value,onClick:()=>{v.clear(),l(),D()
},children:o(`discard`)}),children:[h(g,{label:b(`new.channel`),value:U.channel,choices:C.map(e=>({value:e.channel,label:c(e.channel)})),onChange:({currentTarget:e})=>{v.change({channel:e.value}),x.value=``
}}),h(g,{label:b(N(U)?`new.phone`:W?`new.to`:`new.address`),value:P,required:!0,dir:`ltr`,autocomplete:`off`,onInput:({currentTarget:e})=>v.change({to:{...I.to,[U.channel]:e.value}})}),W?h(p,{children:[h(`div`,{class:`channel-status email-header`,children:h(a,{draft:v,channel:w,to:P,isSending:s.value})}),h(g,{label:b(`new.subject`),value:S,required:!0,autocomplete:`off`,onInput:({currentTarget:e})=>v.change({subject:e.value})})]}):h(g,{label:b(`new.name`),hint:b(`new.optional`),value:R,autocomplete:`off`,onInput:({currentTarget:e})=>v.change({nick:e.value})}),i&&h(B,{model:i.model,through:i.through,draft:v}),h(E,{channel:U,name:R.trim(),text:v.text.value,children:h(r,{draft:v,label:b(`new.message`),channel:w,customer:P,isBusy:s.value})},U.channel)]})}
var y=({templates:e},t)=>e.map(({defaults:e,...n})=>({...n,values:Array.from({length:z(n.text)},(n,o)=>R(e[o]??``,t))}))
;function E({channel:e,name:t,text:n,children:o}){let r=e.templates.length>0
,a=i(r&&e.has_window)
;return h(p,{children:[r&&h(`fieldset`,{class:`switch first-message`,children:[h(`legend`,{class:`unseen`,children:b(`new.kind`)}),[!0,!1].map(e=>h(`label`,{children:[h(`input`,{type:`radio`,name:`kind`,checked:a.value===e,onChange:()=>a.value=e}),b(e?`template.open`:`new.text`)]},e))]}),a.value?h(I,{templates:y(e,t)}):h(p,{children:[o,h(`p`,{class:`channel-status`,children:[e.has_window&&h(`span`,{children:b(`new.needsWindow`)}),W(e.kind)&&h(U,{text:v(n,e.kind)})]})]})]})}
export{e as EmailBox,H as NewMessage,n as ReplyRecipients};