import{En as e,Et as t,Nn as n,Pn as r,Tt as i,Xr as a,di as o,ft as s,hr as c,j as l,yt as u}from"./shared.js";import{A as d,F as f,H as p,I as m,L as h,M as g,O as _,R as v,U as y,W as b,b as x,j as S,k as C,q as w}from"./channels.js";import{x as T}from"./work.js";import{a as E,i as D,l as O,n as k,o as A,r as j,s as M,t as N}from"./Recipients.js";import{C as P,a as F}from"./talk.js";var I=e=>e.getAll(`forward`).map(Number)
;function L({model:t,draft:n}){let{amendments:r}=x(t).value
,i=t.events.value.filter(e=>{let{isRetracted:t,isGone:n}=r.get(`attachment`in e&&e.attachment||e.seq)??{}
;return(e.type===`message`||e.type===`notice`&&e.kind===`file`&&e.here)&&e.audience===`all`&&!t&&!n})
;return e(`fieldset`,{class:`options`,children:[e(`legend`,{children:w(`new.include`)}),e(`div`,{class:`scrolls`,children:i.map(r=>e(`label`,{class:`option`,children:[e(`input`,{type:`checkbox`,name:`forward`,value:r.seq,checked:n.options.forward?.includes(r.seq)??t.party(r.by)?.role===`customer`,onChange:({currentTarget:{form:e}})=>e&&n.change({forward:I(new FormData(e))})}),e(`span`,{class:`grow`,children:[e(`span`,{class:`cut`,dir:`auto`,children:P(r)}),e(`span`,{class:`small-text soft`,children:F(r,t)})]})]},r.seq))})]})}
function R(e,t,n){return e.code===`session_open`?w(t?`new.openSubject`:`new.open`):e.status===422&&e.field===`to`&&t?w(`new.badAddress`):e.status===422&&e.field===`forward`?w(`new.badSelection`):e.code===`not_allowed`&&e.field===`to`?w(`new.blocked`):A(e,n)}
var z=({forward:e,identifiers:t})=>e?`session.${e.model.session}.draft.forward`:`session.new.to.${t[0]?.value??``}`
;function B({desk:f,recipient:p}){let{forward:h}=p
,v=S(r.value?.channels,p)
,y=new T(f.store,z(p))
,{options:b}=y
,x=a(l(p.name))
,E=v.find(e=>e.channel===b.channel)??C(v,p)
,k=!!E&&d(E)
,{busy:A,error:M,run:P}=s(e=>R(e,k,y))
;if(!E)return null;let{subject:F=h?.subject?`Fwd: ${h.subject}`:``,cc:B=[]}=b
,V=b.to?.[E.channel]??_(E,p)
,U=k?E.channel:``
,W=()=>f.newMessage.value=null
;return e(u,{title:w(h?`email.forward`:`new.title`),action:w(`new.send`),disabled:A.value,error:M.value,onSubmit:e=>{let t=k&&V!==_(E,p)?void 0:x.value.trim()||void 0
,n={channel:E.channel,to:V,nick:t,...e.has(`template`)&&m(e),...k&&{subject:F,cc:B},...h&&{forward:{session:h.model.session,messages:I(e)}}}
;P(async()=>{let e=await D(f,y,{route:`POST /v1/sessions`,channel:U,fields:n})
;f.newMessage.peek()===p&&W(),f.showAssigned(e)
})
},onClose:W,extra:(y.text.value||y.files.length>0)&&e(i,{bare:!0,disabled:A.value,onClick:()=>{y.clear(),c(),W()
},children:O(`discard`)}),children:[e(t,{label:w(`new.channel`),value:E.channel,choices:v.map(e=>({value:e.channel,label:n(e.channel)})),onChange:({currentTarget:e})=>{y.change({channel:e.value}),M.value=``
}}),e(t,{label:w(g(E)?`new.phone`:k?`new.to`:`new.address`),value:V,required:!0,dir:`ltr`,autocomplete:`off`,onInput:({currentTarget:e})=>y.change({to:{...b.to,[E.channel]:e.value}})}),k?e(o,{children:[e(`div`,{class:`channel-status email-header`,children:e(N,{draft:y,channel:U,to:V,cc:B,onCc:e=>y.change({cc:e})})}),e(t,{label:w(`new.subject`),value:F,required:!0,autocomplete:`off`,onInput:({currentTarget:e})=>y.change({subject:e.value})})]}):e(t,{label:w(`new.name`),hint:w(`new.optional`),value:x.value,autocomplete:`off`,onInput:({currentTarget:e})=>x.value=e.value}),h&&e(L,{model:h.model,draft:y}),e(H,{channel:E,name:x.value.trim(),text:y.text.value,children:e(j,{draft:y,label:w(`new.message`),channel:U,customer:V,isOptional:!!h,isBusy:A.value})},E.channel)]})}
var V=({templates:e},t)=>e.map(({defaults:e,...n})=>({...n,values:Array.from({length:v(n.text)},(n,r)=>h(e[r]??``,t))}))
;function H({channel:t,name:n,text:r,children:i}){let s=t.templates.length>0
,c=a(s&&t.has_window)
;return e(o,{children:[s&&e(`fieldset`,{class:`switch first-message`,children:[e(`legend`,{class:`unseen`,children:w(`new.kind`)}),[!0,!1].map(t=>e(`label`,{children:[e(`input`,{type:`radio`,name:`kind`,checked:c.value===t,onChange:()=>c.value=t}),w(t?`template.open`:`new.text`)]},t))]}),c.value?e(f,{templates:V(t,n)}):e(o,{children:[i,e(`p`,{class:`channel-status`,children:[t.has_window&&e(`span`,{children:w(`new.needsWindow`)}),y(t.kind)&&e(p,{text:b(r,t.kind)})]})]})]})}
export{B as NewMessage,k as ReplyRecipients,E as Tools,M as sendWholeReply};