import{a as e,i as t,l as n,n as r,o as i,r as a,s as o,t as s}from"./Recipients.js";import{En as c,Et as l,Mn as u,Nn as d,Tt as f,ci as p,ei as m,fr as h,ft as g,j as _,qr as v,yt as y}from"./shared.js";import{A as b,G as x,I as S,J as C,L as w,M as T,N as E,R as D,U as O,W as k,j as A,k as j,s as M,x as N,z as P}from"./channels.js";import{x as F}from"./work.js";import{T as I,a as L}from"./talk.js";var R=e=>e.getAll(`forward`).map(String)
;function z(e,t,n){let r=R(e)
;n.change({included:r});
let i=r.map(e=>e.split(` `))
,a=e=>({session:e,messages:i.filter(([t])=>t===e).map(([,e])=>Number(e))})
,o=[...new Set(i.map(([e])=>e))].filter(e=>e!==t).map(a)
;return{...a(t),...o.length>0&&{related:o}}}
function B(e){let{amendments:t}=N(e).value
;return e.events.value.flatMap(n=>{let{isRetracted:r,isGone:i}=t.get(`attachment`in n&&n.attachment||n.seq)??{}
,a=n.type===`message`||n.type===`notice`&&n.kind===`file`&&n.here
,o=n.type===`message`?N(e).value.events.find(({seq:e})=>e===n.seq):n
,s=a&&n.audience===`all`&&!r&&!i&&o&&I(o)
;return s?[{model:e,event:n,text:s}]:[]})}
var V=({events:e})=>e.value.find(e=>e.type===`created`)?.forwarded_from
;function H({model:e,through:t,draft:n}){let r=m(()=>e.events.peek().at(-1)?.seq??0,[e])
,i=[...M(e,t).value.flatMap(({model:t})=>t&&V(t)===V(e)?t:[]),e].flatMap(B).sort((e,t)=>Date.parse(e.event.at)-Date.parse(t.event.at))
;return c(`fieldset`,{class:`options forwarded`,children:[c(`legend`,{children:C(`new.include`)}),c(`div`,{class:`scrolls`,children:i.map(({model:t,event:i,text:a})=>{let o=`${t.session} ${i.seq}`
,s=t.party(i.by)?.role===`customer`&&(t!==e||i.seq<=r)
;return c(`label`,{class:`option`,children:[c(`input`,{type:`checkbox`,name:`forward`,value:o,checked:n.options.included?.includes(o)??s,onChange:({currentTarget:{form:e}})=>e&&n.change({included:R(new FormData(e))})}),c(`span`,{class:`grow`,children:[c(`span`,{class:`quoted`,dir:`auto`,children:a}),c(`span`,{class:`small-text soft`,children:L(i,t)})]})]},o)})})]})}
function U(e,t,n){return e.code===`session_open`?C(t?`new.openSubject`:`new.open`):e.status===422&&e.field===`to`&&t?C(`new.badAddress`):e.status===422&&e.field===`forward`?C(`new.badSelection`):e.code===`not_allowed`&&e.field===`to`?C(`new.blocked`):i(e,n)}
var W=({forward:e,identifiers:t})=>e?`session.${e.model.session}.draft.forward`:`session.new.to.${t[0]?.value??``}`
;function G({desk:e,recipient:r}){let{forward:i}=r
,o=T(d.value?.channels,r)
,m=new F(e.store,W(r))
,{options:v}=m
,x=v.nick??_(r.name)
,S=o.find(e=>e.channel===v.channel)??b(o,r)
,D=!!S&&A(S)
,{busy:O,error:k,run:M}=g(e=>U(e,D,m))
;if(!S)return null;let{subject:N=i?.subject?`Fwd: ${i.subject}`:``,cc:P=[]}=v
,I=v.to?.[S.channel]??j(S,r)
,L=D?S.channel:``
,R=()=>e.newMessage.value=null
;return c(y,{title:C(i?`email.forward`:`new.title`),action:C(`new.send`),disabled:O.value,error:k.value,onSubmit:n=>{let a=D&&I!==j(S,r)?void 0:x.trim()||void 0
,o={channel:S.channel,to:I,nick:a,...n.has(`template`)&&w(n),...D&&{subject:N,cc:P},...i&&{forward:z(n,i.model.session,m)}}
;M(async()=>{let n=await t(e,m,{route:`POST /v1/sessions`,channel:L,fields:o})
;e.newMessage.peek()===r&&R(),e.showAssigned(n)
})
},onClose:R,extra:(m.text.value||m.files.length>0)&&c(f,{bare:!0,disabled:O.value,onClick:()=>{m.clear(),h(),R()
},children:n(`discard`)}),children:[c(l,{label:C(`new.channel`),value:S.channel,choices:o.map(e=>({value:e.channel,label:u(e.channel)})),onChange:({currentTarget:e})=>{m.change({channel:e.value}),k.value=``
}}),c(l,{label:C(E(S)?`new.phone`:D?`new.to`:`new.address`),value:I,required:!0,dir:`ltr`,autocomplete:`off`,onInput:({currentTarget:e})=>m.change({to:{...v.to,[S.channel]:e.value}})}),D?c(p,{children:[c(`div`,{class:`channel-status email-header`,children:c(s,{draft:m,channel:L,to:I,isSending:O.value})}),c(l,{label:C(`new.subject`),value:N,required:!0,autocomplete:`off`,onInput:({currentTarget:e})=>m.change({subject:e.value})})]}):c(l,{label:C(`new.name`),hint:C(`new.optional`),value:x,autocomplete:`off`,onInput:({currentTarget:e})=>m.change({nick:e.value})}),i&&c(H,{model:i.model,through:i.through,draft:m}),c(q,{channel:S,name:x.trim(),text:m.text.value,children:c(a,{draft:m,label:C(`new.message`),channel:L,customer:I,isBusy:O.value})},S.channel)]})}
var K=({templates:e},t)=>e.map(({defaults:e,...n})=>({...n,values:Array.from({length:P(n.text)},(n,r)=>D(e[r]??``,t))}))
;function q({channel:e,name:t,text:n,children:r}){let i=e.templates.length>0
,a=v(i&&e.has_window)
;return c(p,{children:[i&&c(`fieldset`,{class:`switch first-message`,children:[c(`legend`,{class:`unseen`,children:C(`new.kind`)}),[!0,!1].map(e=>c(`label`,{children:[c(`input`,{type:`radio`,name:`kind`,checked:a.value===e,onChange:()=>a.value=e}),C(e?`template.open`:`new.text`)]},e))]}),a.value?c(S,{templates:K(e,t)}):c(p,{children:[r,c(`p`,{class:`channel-status`,children:[e.has_window&&c(`span`,{children:C(`new.needsWindow`)}),k(e.kind)&&c(O,{text:x(n,e.kind)})]})]})]})}
export{e as EmailBox,G as NewMessage,r as ReplyRecipients,o as sendWholeReply};