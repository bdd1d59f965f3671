import{D as e,Lr as t,Mr as n,Q as r,Sr as i,X as a,Zn as o,hn as s,kn as c,ln as l,mn as u,rt as d,ut as f}from"./shared.js";import{D as p,E as m,L as h,M as g,N as _,T as v,_ as y,b,c as x,j as S,v as C,w,x as T,y as E,z as D}from"./channels.js";import{c as O,x as k}from"./talk.js";var A=(e,{forward:t})=>({subject:String(e.get(`subject`)),cc:D(String(e.get(`cc`))),...t&&{forward:{session:t.model.session,messages:e.getAll(`forward`).map(Number)}}})
;function j({recipient:{forward:e}}){return l(t,{children:[l(f,{name:`cc`,label:`Cc`,hint:h(`new.optional`),dir:`ltr`,autocomplete:`off`}),l(f,{name:`subject`,label:h(`new.subject`),defaultValue:e?.subject?`Fwd: ${e.subject}`:``,required:!0,autocomplete:`off`}),e&&l(M,{model:e.model})]})}
function M({model:e}){let{amendments:t}=x(e).value
,n=e.events.value.filter(e=>{let{isRetracted:n,isGone:r}=t.get(`attachment`in e&&e.attachment||e.seq)??{}
;return(e.type===`message`||e.type===`notice`&&e.kind===`file`&&e.here)&&e.audience===`all`&&!n&&!r})
;return l(`fieldset`,{class:`options`,children:[l(`legend`,{children:h(`new.include`)}),l(`div`,{class:`scrolls`,children:n.map(t=>l(`label`,{class:`option`,children:[l(`input`,{type:`checkbox`,name:`forward`,value:t.seq,defaultChecked:e.party(t.by)?.role===`customer`}),l(`span`,{class:`grow`,children:[l(`span`,{class:`cut`,dir:`auto`,children:k(t)}),l(`span`,{class:`small-text soft`,children:O(t,e)})]})]},t.seq))})]})}
function N(e,t){return e.code===`session_open`?h(t?`new.openSubject`:`new.open`):e.status===422&&e.field===`to`&&t?h(`new.badAddress`):e.status===422&&e.field===`cc`?h(`email.badCc`):e.status===422&&e.field===`forward`?h(`new.badSelection`):e.code===`not_allowed`&&e.field===`to`?h(`new.blocked`):r(e)}
function P({recipient:t,onStarted:r,onClose:p}){let m=b(s.value?.channels,t)
,g=i(``)
,_=i({})
,x=i(e(t.name))
,S=i(``)
,w=n({body:``,key:``})
,D=m.find(e=>e.channel===g.value)??C(m,t)
,O=!!D&&E(D)
,{busy:k,error:M,run:P}=a(e=>N(e,O))
;return D?l(d,{title:h(t.forward?`email.forward`:`new.title`),action:h(`new.send`),disabled:k.value,error:M.value,onSubmit:async e=>{let n=e.has(`template`)?v(e):{text:S.value.trim()}
,i=O&&A(e,t)
,a=String(e.get(`to`))
,s=O&&a!==y(D,t)?void 0:x.value.trim()||void 0
,l={channel:D.channel,to:a,nick:s,...n,...i}
;w.current.body!==JSON.stringify(l)&&(w.current={body:JSON.stringify(l),key:o()}),await P(async()=>{let{session:e}=await c(`POST /v1/sessions`,{header:{"Idempotency-Key":w.current.key},body:l})
;p(),r(e)
})
},onClose:p,children:[l(f,{label:h(`new.channel`),value:D.channel,choices:m.map(e=>({value:e.channel,label:u(e.channel)})),onChange:({currentTarget:e})=>{g.value=e.value,M.value=``
}}),l(f,{name:`to`,label:h(T(D)?`new.phone`:O?`new.to`:`new.address`),value:_.value[D.channel]??y(D,t),required:!0,dir:`ltr`,autocomplete:`off`,onInput:({currentTarget:e})=>_.value={..._.value,[D.channel]:e.value}}),O?l(j,{recipient:t}):l(f,{label:h(`new.name`),hint:h(`new.optional`),value:x.value,autocomplete:`off`,onInput:({currentTarget:e})=>x.value=e.value}),l(I,{channel:D,name:x.value.trim(),text:S.value,isOptional:!!t.forward,onText:e=>S.value=e},D.channel)]}):null}
var F=({templates:e},t)=>e.map(({defaults:e,...n})=>({...n,values:Array.from({length:p(n.text)},(n,r)=>m(e[r]??``,t))}))
;function I({channel:e,name:n,isOptional:r,text:a,onText:o}){let s=e.templates.length>0
,c=i(s&&e.has_window)
;return l(t,{children:[s&&l(`fieldset`,{class:`switch first-message`,children:[l(`legend`,{class:`unseen`,children:h(`new.kind`)}),[!0,!1].map(e=>l(`label`,{children:[l(`input`,{type:`radio`,name:`kind`,checked:c.value===e,onChange:()=>c.value=e}),h(e?`template.open`:`new.text`)]},e))]}),c.value?l(w,{templates:F(e,n)}):l(t,{children:[l(f,{label:h(`new.message`),lines:4,value:a,required:!r,onInput:({currentTarget:e})=>o(e.value)}),l(`p`,{class:`channel-status`,children:[e.has_window&&l(`span`,{children:h(`new.needsWindow`)}),g(e.kind)&&l(S,{text:_(a,e.kind)})]})]})]})}
export{P as NewMessageDialog};