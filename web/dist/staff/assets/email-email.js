import{a as e,i as t,n,o as r,r as i,t as a}from"./Recipients.js";import{En as o,Et as s,Mn as c,Nn as l,Tt as u,ci as d,ei as f,fr as p,ft as m,j as h,qr as g,yt as _}from"./shared.js";import{A as v,G as y,I as b,J as x,L as S,M as C,N as w,R as T,U as E,W as D,j as O,k,s as A,x as j,z as M}from"./channels.js";import{C as N,_ as P}from"./work.js";import{T as F,a as I}from"./talk.js";var L=e=>e.getAll(`forward`).map(String)
;function R(e,t,n){let r=L(e)
;n.change({included:r});
let i=r.map(e=>e.split(` `))
,a=e=>({session:e,messages:i.filter(([t])=>t===e).map(([,e])=>Number(e))})
,o=[...new Set(i.map(([e])=>e))].filter(e=>e!==t).map(a)
;return{...a(t),...o.length>0&&{related:o}}}
function z(e){let{amendments:t}=j(e).value
;return e.events.value.flatMap(n=>{let{isRetracted:r,isGone:i}=t.get(`attachment`in n&&n.attachment||n.seq)??{}
,a=n.type===`message`||n.type===`notice`&&n.kind===`file`&&n.here
,o=n.type===`message`?j(e).value.events.find(({seq:e})=>e===n.seq):n
,s=a&&n.audience===`all`&&!r&&!i&&o&&F(o)
;return s?[{model:e,event:n,text:s}]:[]})}
var B=({events:e})=>e.value.find(e=>e.type===`created`)?.forwarded_from
;function V({model:e,through:t,draft:n}){let r=f(()=>e.events.peek().at(-1)?.seq??0,[e])
,i=[...A(e,t).value.flatMap(({model:e})=>e??[]),e].flatMap(z).sort((e,t)=>Date.parse(e.event.at)-Date.parse(t.event.at))
;return o(`fieldset`,{class:`options forwarded`,children:[o(`legend`,{children:x(`new.include`)}),o(`div`,{class:`scrolls`,children:i.map(({model:t,event:i,text:a})=>{let s=`${t.session} ${i.seq}`
,c=t.party(i.by)?.role===`customer`&&B(t)===B(e)&&(t!==e||i.seq<=r)
;return o(`label`,{class:`option`,children:[o(`input`,{type:`checkbox`,name:`forward`,value:s,checked:n.options.included?.includes(s)??c,onChange:({currentTarget:{form:e}})=>e&&n.change({included:L(new FormData(e))})}),o(`span`,{class:`grow`,children:[o(`span`,{class:`quoted`,dir:`auto`,children:a}),o(`span`,{class:`small-text soft`,children:I(i,t)})]})]},s)})})]})}
function H(e,t,n){return e.code===`session_open`?x(t?`new.openSubject`:`new.open`):e.status===422&&e.field===`to`&&t?x(`new.badAddress`):e.status===422&&e.field===`forward`?x(`new.badSelection`):e.code===`not_allowed`&&e.field===`to`?x(`new.blocked`):P(e,n)}
var U=({forward:e,identifiers:t})=>e?`session.${e.model.session}.draft.forward`:`session.new.to.${t[0]?.value??``}`
;function W({desk:e,recipient:n}){let{forward:f}=n
,g=C(l.value?.channels,n)
,y=new N(e.store,U(n))
,{options:b}=y
,T=b.nick??h(n.name)
,E=g.find(e=>e.channel===b.channel)??v(g,n)
,D=!!E&&O(E)
,{busy:A,error:j,run:M}=m(e=>H(e,D,y))
;if(!E)return null;let{subject:P=f?.subject?`Fwd: ${f.subject}`:``}=b
,F=b.to?.[E.channel]??k(E,n)
,I=D?E.channel:``
,L=()=>e.newMessage.value=null
;return o(_,{title:x(f?`email.forward`:`new.title`),action:x(`new.send`),disabled:A.value,error:j.value,onSubmit:r=>{let i=D&&F!==k(E,n)?void 0:T.trim()||void 0
,a={channel:E.channel,to:F,nick:i,...r.has(`template`)&&S(r),...D&&{subject:P,cc:y.copies({}).cc},...f&&{forward:R(r,f.model.session,y)}}
;M(async()=>{let r=await t(e,y,{route:`POST /v1/sessions`,channel:I,fields:a})
;e.newMessage.peek()===n&&L(),e.showAssigned(r)
})
},onClose:L,extra:(y.text.value||y.files.length>0)&&o(u,{bare:!0,disabled:A.value,onClick:()=>{y.clear(),p(),L()
},children:r(`discard`)}),children:[o(s,{label:x(`new.channel`),value:E.channel,choices:g.map(e=>({value:e.channel,label:c(e.channel)})),onChange:({currentTarget:e})=>{y.change({channel:e.value}),j.value=``
}}),o(s,{label:x(w(E)?`new.phone`:D?`new.to`:`new.address`),value:F,required:!0,dir:`ltr`,autocomplete:`off`,onInput:({currentTarget:e})=>y.change({to:{...b.to,[E.channel]:e.value}})}),D?o(d,{children:[o(`div`,{class:`channel-status email-header`,children:o(a,{draft:y,channel:I,to:F,isSending:A.value})}),o(s,{label:x(`new.subject`),value:P,required:!0,autocomplete:`off`,onInput:({currentTarget:e})=>y.change({subject:e.value})})]}):o(s,{label:x(`new.name`),hint:x(`new.optional`),value:T,autocomplete:`off`,onInput:({currentTarget:e})=>y.change({nick:e.value})}),f&&o(V,{model:f.model,through:f.through,draft:y}),o(K,{channel:E,name:T.trim(),text:y.text.value,children:o(i,{draft:y,label:x(`new.message`),channel:I,customer:F,isBusy:A.value})},E.channel)]})}
var G=({templates:e},t)=>e.map(({defaults:e,...n})=>({...n,values:Array.from({length:M(n.text)},(n,r)=>T(e[r]??``,t))}))
;function K({channel:e,name:t,text:n,children:r}){let i=e.templates.length>0
,a=g(i&&e.has_window)
;return o(d,{children:[i&&o(`fieldset`,{class:`switch first-message`,children:[o(`legend`,{class:`unseen`,children:x(`new.kind`)}),[!0,!1].map(e=>o(`label`,{children:[o(`input`,{type:`radio`,name:`kind`,checked:a.value===e,onChange:()=>a.value=e}),x(e?`template.open`:`new.text`)]},e))]}),a.value?o(b,{templates:G(e,t)}):o(d,{children:[r,o(`p`,{class:`channel-status`,children:[e.has_window&&o(`span`,{children:x(`new.needsWindow`)}),D(e.kind)&&o(E,{text:y(n,e.kind)})]})]})]})}
export{e as EmailBox,W as NewMessage,n as ReplyRecipients};