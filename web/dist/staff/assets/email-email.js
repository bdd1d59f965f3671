import{En as e,Et as t,Nn as n,Pn as r,Tt as i,Xr as a,di as o,ft as s,hr as c,j as l,yt as u}from"./shared.js";import{A as d,G as f,I as p,J as m,L as h,M as g,N as _,R as v,U as y,W as b,j as x,k as S,x as C,z as w}from"./channels.js";import{x as T}from"./work.js";import{a as E,i as D,l as O,n as k,o as A,r as j,s as M,t as N}from"./Recipients.js";import{C as P,a as F}from"./talk.js";var I=e=>e.getAll(`forward`).map(Number)
;function L({model:t,draft:n}){let{amendments:r}=C(t).value
,i=t.events.value.filter(e=>{let{isRetracted:t,isGone:n}=r.get(`attachment`in e&&e.attachment||e.seq)??{}
;return(e.type===`message`||e.type===`notice`&&e.kind===`file`&&e.here)&&e.audience===`all`&&!t&&!n})
;return e(`fieldset`,{class:`options`,children:[e(`legend`,{children:m(`new.include`)}),e(`div`,{class:`scrolls`,children:i.map(r=>e(`label`,{class:`option`,children:[e(`input`,{type:`checkbox`,name:`forward`,value:r.seq,checked:n.options.forward?.includes(r.seq)??t.party(r.by)?.role===`customer`,onChange:({currentTarget:{form:e}})=>e&&n.change({forward:I(new FormData(e))})}),e(`span`,{class:`grow`,children:[e(`span`,{class:`cut`,dir:`auto`,children:P(r)}),e(`span`,{class:`small-text soft`,children:F(r,t)})]})]},r.seq))})]})}
function R(e,t,n){return e.code===`session_open`?m(t?`new.openSubject`:`new.open`):e.status===422&&e.field===`to`&&t?m(`new.badAddress`):e.status===422&&e.field===`forward`?m(`new.badSelection`):e.code===`not_allowed`&&e.field===`to`?m(`new.blocked`):A(e,n)}
var z=({forward:e,identifiers:t})=>e?`session.${e.model.session}.draft.forward`:`session.new.to.${t[0]?.value??``}`
;function B({desk:f,recipient:p}){let{forward:v}=p
,y=g(r.value?.channels,p)
,b=new T(f.store,z(p))
,{options:C}=b
,w=a(l(p.name))
,E=y.find(e=>e.channel===C.channel)??d(y,p)
,k=!!E&&x(E)
,{busy:A,error:M,run:P}=s(e=>R(e,k,b))
;if(!E)return null;let{subject:F=v?.subject?`Fwd: ${v.subject}`:``,cc:B=[]}=C
,V=C.to?.[E.channel]??S(E,p)
,U=k?E.channel:``
,W=()=>f.newMessage.value=null
;return e(u,{title:m(v?`email.forward`:`new.title`),action:m(`new.send`),disabled:A.value,error:M.value,onSubmit:e=>{let t=k&&V!==S(E,p)?void 0:w.value.trim()||void 0
,n={channel:E.channel,to:V,nick:t,...e.has(`template`)&&h(e),...k&&{subject:F,cc:B},...v&&{forward:{session:v.model.session,messages:I(e)}}}
;P(async()=>{let e=await D(f,b,{route:`POST /v1/sessions`,channel:U,fields:n})
;f.newMessage.peek()===p&&W(),f.showAssigned(e)
})
},onClose:W,extra:(b.text.value||b.files.length>0)&&e(i,{bare:!0,disabled:A.value,onClick:()=>{b.clear(),c(),W()
},children:O(`discard`)}),children:[e(t,{label:m(`new.channel`),value:E.channel,choices:y.map(e=>({value:e.channel,label:n(e.channel)})),onChange:({currentTarget:e})=>{b.change({channel:e.value}),M.value=``
}}),e(t,{label:m(_(E)?`new.phone`:k?`new.to`:`new.address`),value:V,required:!0,dir:`ltr`,autocomplete:`off`,onInput:({currentTarget:e})=>b.change({to:{...C.to,[E.channel]:e.value}})}),k?e(o,{children:[e(`div`,{class:`channel-status email-header`,children:e(N,{draft:b,channel:U,to:V,cc:B,onCc:e=>b.change({cc:e})})}),e(t,{label:m(`new.subject`),value:F,required:!0,autocomplete:`off`,onInput:({currentTarget:e})=>b.change({subject:e.value})})]}):e(t,{label:m(`new.name`),hint:m(`new.optional`),value:w.value,autocomplete:`off`,onInput:({currentTarget:e})=>w.value=e.value}),v&&e(L,{model:v.model,draft:b}),e(H,{channel:E,name:w.value.trim(),text:b.text.value,children:e(j,{draft:b,label:m(`new.message`),channel:U,customer:V,isOptional:!!v,isBusy:A.value})},E.channel)]})}
var V=({templates:e},t)=>e.map(({defaults:e,...n})=>({...n,values:Array.from({length:w(n.text)},(n,r)=>v(e[r]??``,t))}))
;function H({channel:t,name:n,text:r,children:i}){let s=t.templates.length>0
,c=a(s&&t.has_window)
;return e(o,{children:[s&&e(`fieldset`,{class:`switch first-message`,children:[e(`legend`,{class:`unseen`,children:m(`new.kind`)}),[!0,!1].map(t=>e(`label`,{children:[e(`input`,{type:`radio`,name:`kind`,checked:c.value===t,onChange:()=>c.value=t}),m(t?`template.open`:`new.text`)]},t))]}),c.value?e(p,{templates:V(t,n)}):e(o,{children:[i,e(`p`,{class:`channel-status`,children:[t.has_window&&e(`span`,{children:m(`new.needsWindow`)}),b(t.kind)&&e(y,{text:f(r,t.kind)})]})]})]})}
export{B as NewMessage,k as ReplyRecipients,E as Tools,M as sendWholeReply};