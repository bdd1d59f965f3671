import{a as e,i as t,n,o as i,r,t as b}from"./Recipients.js";import{En as o,Et as v,Mn as c,Nn as l,Tt as u,ci as d,ei as f,fr as p,ft as m,j,qr as g,yt as _}from"./shared.js";import{A,G as y,I,J as h,L,M,N,R,U,W,j as O,k,s,x,z}from"./channels.js";import{T,j as P}from"./work.js";import{T as F,a}from"./talk.js";var S=e=>e.getAll(`forward`).map(String)
;function w(e){let{amendments:t}=x(e).value
;return e.events.value.flatMap(n=>{let{isRetracted:i,isGone:r}=t.get(`attachment`in n&&n.attachment||n.seq)??{}
,b=n.type===`message`||n.type===`notice`&&n.kind===`file`&&n.here
,o=n.type===`message`?x(e).value.events.find(({seq:e})=>e===n.seq):n
,v=b&&n.audience===`all`&&!i&&!r&&o&&F(o)
;return v?[{model:e,event:n,text:v}]:[]})}
var C=({events:e})=>e.value.find(e=>e.type===`created`)?.forwarded_from
;function B({model:e,through:t,draft:n}){let i=f(()=>e.events.peek().at(-1)?.seq??0,[e])
,r=[...s(e,t).value.flatMap(({model:e})=>e??[]),e].flatMap(w).sort((e,t)=>Date.parse(e.event.at)-Date.parse(t.event.at))
;return o(`fieldset`,{class:`options forwarded`,children:[o(`legend`,{children:h(`new.include`)}),o(`div`,{class:`scrolls`,children:r.map(({model:t,event:r,text:b})=>{let v=`${t.session} ${r.seq}`
,c=t.party(r.by)?.role===`customer`&&C(t)===C(e)&&(t!==e||r.seq<=i)
;return o(`label`,{class:`option`,children:[o(`input`,{type:`checkbox`,name:`forward`,value:v,checked:n.options.included?.includes(v)??c,onChange:({currentTarget:{form:e}})=>e&&n.change({included:S(new FormData(e))})}),o(`span`,{class:`grow`,children:[o(`span`,{class:`quoted`,dir:`auto`,children:b}),o(`span`,{class:`small-text soft`,children:a(r,t)})]})]},v)})})]})}
var V=({forward:e,identifiers:t})=>e?`session.${e.model.session}.draft.forward`:`session.new.to.${t[0]?.value??``}`
;function H({desk:e,recipient:n}){let{forward:f}=n
,g=M(l.value?.channels,n)
,y=new P(e.store,V(n))
,{options:I}=y
,R=I.nick??j(n.name)
,U=g.find(e=>e.channel===I.channel)??A(g,n)
,W=!!U&&O(U)
,{busy:s,error:x,run:z}=m(e=>(function(e,t,n){return e.code===`session_open`?h(t?`new.openSubject`:`new.open`):e.status===422&&e.field===`to`&&t?h(`new.badAddress`):e.status===422&&e.field===`forward`?h(`new.badSelection`):e.code===`not_allowed`&&e.field===`to`?h(`new.blocked`):T(e,n)})(e,W,y))
;if(!U)return null;let{subject:F=f?.subject?`Fwd: ${f.subject}`:``}=I
,a=I.to?.[U.channel]??k(U,n)
,w=W?U.channel:``
,C=()=>e.newMessage.value=null
;return o(_,{title:h(f?`email.forward`:`new.title`),action:h(`new.send`),disabled:s.value,error:x.value,onSubmit:i=>{let r=W&&a!==k(U,n)?void 0:R.trim()||void 0
,b={channel:U.channel,to:a,nick:r,...i.has(`template`)&&L(i),...W&&{subject:F,cc:y.copies({}).cc},...f&&{forward:function(e,t,n){let i=S(e)
;n.change({included:i});
let r=i.map(e=>e.split(` `))
,b=e=>({session:e,messages:r.filter(([t])=>t===e).map(([,e])=>Number(e))})
,o=[...new Set(r.map(([e])=>e))].filter(e=>e!==t).map(b)
;return{...b(t),...o.length>0&&{related:o}}}(i,f.model.session,y)}}
;z(async()=>{let i=await t(e,y,{route:`POST /v1/sessions`,channel:w,fields:b})
;e.newMessage.peek()===n&&C(),e.showAssigned(i)
})
},onClose:C,extra:(y.text.value||y.files.length>0)&&o(u,{bare:!0,disabled:s.value,onClick:()=>{y.clear(),p(),C()
},children:i(`discard`)}),children:[o(v,{label:h(`new.channel`),value:U.channel,choices:g.map(e=>({value:e.channel,label:c(e.channel)})),onChange:({currentTarget:e})=>{y.change({channel:e.value}),x.value=``
}}),o(v,{label:h(N(U)?`new.phone`:W?`new.to`:`new.address`),value:a,required:!0,dir:`ltr`,autocomplete:`off`,onInput:({currentTarget:e})=>y.change({to:{...I.to,[U.channel]:e.value}})}),W?o(d,{children:[o(`div`,{class:`channel-status email-header`,children:o(b,{draft:y,channel:w,to:a,isSending:s.value})}),o(v,{label:h(`new.subject`),value:F,required:!0,autocomplete:`off`,onInput:({currentTarget:e})=>y.change({subject:e.value})})]}):o(v,{label:h(`new.name`),hint:h(`new.optional`),value:R,autocomplete:`off`,onInput:({currentTarget:e})=>y.change({nick:e.value})}),f&&o(B,{model:f.model,through:f.through,draft:y}),o(D,{channel:U,name:R.trim(),text:y.text.value,children:o(r,{draft:y,label:h(`new.message`),channel:w,customer:a,isBusy:s.value})},U.channel)]})}
var E=({templates:e},t)=>e.map(({defaults:e,...n})=>({...n,values:Array.from({length:z(n.text)},(n,i)=>R(e[i]??``,t))}))
;function D({channel:e,name:t,text:n,children:i}){let r=e.templates.length>0
,b=g(r&&e.has_window)
;return o(d,{children:[r&&o(`fieldset`,{class:`switch first-message`,children:[o(`legend`,{class:`unseen`,children:h(`new.kind`)}),[!0,!1].map(e=>o(`label`,{children:[o(`input`,{type:`radio`,name:`kind`,checked:b.value===e,onChange:()=>b.value=e}),h(e?`template.open`:`new.text`)]},e))]}),b.value?o(I,{templates:E(e,t)}):o(d,{children:[i,o(`p`,{class:`channel-status`,children:[e.has_window&&o(`span`,{children:h(`new.needsWindow`)}),W(e.kind)&&o(U,{text:y(n,e.kind)})]})]})]})}
export{e as EmailBox,H as NewMessage,n as ReplyRecipients};