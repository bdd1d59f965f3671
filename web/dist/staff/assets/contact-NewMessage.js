import{$r as e,En as t,Et as n,Mn as r,Nn as i,P as a,Ur as o,Xn as s,ft as c,ii as l,mt as u,vr as d,yt as f}from"./shared.js";import{B as p,D as m,E as h,M as g,N as _,O as v,P as y,R as b,S as x,T as S,b as C,l as w,v as T,x as E,y as D}from"./channels.js";import{a as O,b as k}from"./talk.js";var A=(e,{forward:t})=>({subject:String(e.get(`subject`)),cc:p(String(e.get(`cc`))),...t&&{forward:{session:t.model.session,messages:e.getAll(`forward`).map(Number)}}})
;function j({recipient:{forward:e}}){return t(l,{children:[t(n,{name:`cc`,label:`Cc`,hint:b(`new.optional`),dir:`ltr`,autocomplete:`off`}),t(n,{name:`subject`,label:b(`new.subject`),defaultValue:e?.subject?`Fwd: ${e.subject}`:``,required:!0,autocomplete:`off`}),e&&t(M,{model:e.model})]})}
function M({model:e}){let{amendments:n}=w(e).value
,r=e.events.value.filter(e=>{let{isRetracted:t,isGone:r}=n.get(`attachment`in e&&e.attachment||e.seq)??{}
;return(e.type===`message`||e.type===`notice`&&e.kind===`file`&&e.here)&&e.audience===`all`&&!t&&!r})
;return t(`fieldset`,{class:`options`,children:[t(`legend`,{children:b(`new.include`)}),t(`div`,{class:`scrolls`,children:r.map(n=>t(`label`,{class:`option`,children:[t(`input`,{type:`checkbox`,name:`forward`,value:n.seq,defaultChecked:e.party(n.by)?.role===`customer`}),t(`span`,{class:`grow`,children:[t(`span`,{class:`cut`,dir:`auto`,children:k(n)}),t(`span`,{class:`small-text soft`,children:O(n,e)})]})]},n.seq))})]})}
function N(e,t){return e.code===`session_open`?b(t?`new.openSubject`:`new.open`):e.status===422&&e.field===`to`&&t?b(`new.badAddress`):e.status===422&&e.field===`cc`?b(`email.badCc`):e.status===422&&e.field===`forward`?b(`new.badSelection`):e.code===`not_allowed`&&e.field===`to`?b(`new.blocked`):u(e)}
function P({recipient:l,onStarted:u,onClose:p}){let m=E(i.value?.channels,l)
,g=o(``)
,_=o({})
,v=o(a(l.name))
,y=o(``)
,S=e({body:``,key:``})
,w=m.find(e=>e.channel===g.value)??D(m,l)
,O=!!w&&C(w)
,{busy:k,error:M,run:P}=c(e=>N(e,O))
;return w?t(f,{title:b(l.forward?`email.forward`:`new.title`),action:b(`new.send`),disabled:k.value,error:M.value,onSubmit:async e=>{let t=e.has(`template`)?h(e):{text:y.value.trim()}
,n=O&&A(e,l)
,r=String(e.get(`to`))
,i=O&&r!==T(w,l)?void 0:v.value.trim()||void 0
,a={channel:w.channel,to:r,nick:i,...t,...n}
;S.current.body!==JSON.stringify(a)&&(S.current={body:JSON.stringify(a),key:d()}),await P(async()=>{let{session:e}=await s(`POST /v1/sessions`,{header:{"Idempotency-Key":S.current.key},body:a})
;p(),u(e)
})
},onClose:p,children:[t(n,{label:b(`new.channel`),value:w.channel,choices:m.map(e=>({value:e.channel,label:r(e.channel)})),onChange:({currentTarget:e})=>{g.value=e.value,M.value=``
}}),t(n,{name:`to`,label:b(x(w)?`new.phone`:O?`new.to`:`new.address`),value:_.value[w.channel]??T(w,l),required:!0,dir:`ltr`,autocomplete:`off`,onInput:({currentTarget:e})=>_.value={..._.value,[w.channel]:e.value}}),O?t(j,{recipient:l}):t(n,{label:b(`new.name`),hint:b(`new.optional`),value:v.value,autocomplete:`off`,onInput:({currentTarget:e})=>v.value=e.value}),t(I,{channel:w,name:v.value.trim(),text:y.value,isOptional:!!l.forward,onText:e=>y.value=e},w.channel)]}):null}
var F=({templates:e},t)=>e.map(({defaults:e,...n})=>({...n,values:Array.from({length:v(n.text)},(n,r)=>m(e[r]??``,t))}))
;function I({channel:e,name:r,isOptional:i,text:a,onText:s}){let c=e.templates.length>0
,u=o(c&&e.has_window)
;return t(l,{children:[c&&t(`fieldset`,{class:`switch first-message`,children:[t(`legend`,{class:`unseen`,children:b(`new.kind`)}),[!0,!1].map(e=>t(`label`,{children:[t(`input`,{type:`radio`,name:`kind`,checked:u.value===e,onChange:()=>u.value=e}),b(e?`template.open`:`new.text`)]},e))]}),u.value?t(S,{templates:F(e,r)}):t(l,{children:[t(n,{label:b(`new.message`),lines:4,value:a,required:!i,onInput:({currentTarget:e})=>s(e.value)}),t(`p`,{class:`channel-status`,children:[e.has_window&&t(`span`,{children:b(`new.needsWindow`)}),_(e.kind)&&t(g,{text:y(a,e.kind)})]})]})]})}
export{P as NewMessageDialog};