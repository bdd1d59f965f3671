import{Et as e,F as t,Jn as n,Mn as r,Tn as i,Vr as a,Zr as o,ft as s,gr as c,jn as l,mt as u,ni as d,yt as f}from"./shared.js";import{D as p,E as m,L as h,M as g,N as _,T as v,_ as y,b,c as x,j as S,v as C,w,x as T,y as E,z as D}from"./channels.js";import{a as O,v as k}from"./talk.js";var A=(e,{forward:t})=>({subject:String(e.get(`subject`)),cc:D(String(e.get(`cc`))),...t&&{forward:{session:t.model.session,messages:e.getAll(`forward`).map(Number)}}})
;function j({recipient:{forward:t}}){return i(d,{children:[i(e,{name:`cc`,label:`Cc`,hint:h(`new.optional`),dir:`ltr`,autocomplete:`off`}),i(e,{name:`subject`,label:h(`new.subject`),defaultValue:t?.subject?`Fwd: ${t.subject}`:``,required:!0,autocomplete:`off`}),t&&i(M,{model:t.model})]})}
function M({model:e}){let{amendments:t}=x(e).value
,n=e.events.value.filter(e=>{let{isRetracted:n,isGone:r}=t.get(`attachment`in e&&e.attachment||e.seq)??{}
;return(e.type===`message`||e.type===`notice`&&e.kind===`file`&&e.here)&&e.audience===`all`&&!n&&!r})
;return i(`fieldset`,{class:`options`,children:[i(`legend`,{children:h(`new.include`)}),i(`div`,{class:`scrolls`,children:n.map(t=>i(`label`,{class:`option`,children:[i(`input`,{type:`checkbox`,name:`forward`,value:t.seq,defaultChecked:e.party(t.by)?.role===`customer`}),i(`span`,{class:`grow`,children:[i(`span`,{class:`cut`,dir:`auto`,children:k(t)}),i(`span`,{class:`small-text soft`,children:O(t,e)})]})]},t.seq))})]})}
function N(e,t){return e.code===`session_open`?h(t?`new.openSubject`:`new.open`):e.status===422&&e.field===`to`&&t?h(`new.badAddress`):e.status===422&&e.field===`cc`?h(`email.badCc`):e.status===422&&e.field===`forward`?h(`new.badSelection`):e.code===`not_allowed`&&e.field===`to`?h(`new.blocked`):u(e)}
function P({recipient:u,onStarted:d,onClose:p}){let m=b(r.value?.channels,u)
,g=a(``)
,_=a({})
,x=a(t(u.name))
,S=a(``)
,w=o({body:``,key:``})
,D=m.find(e=>e.channel===g.value)??C(m,u)
,O=!!D&&E(D)
,{busy:k,error:M,run:P}=s(e=>N(e,O))
;return D?i(f,{title:h(u.forward?`email.forward`:`new.title`),action:h(`new.send`),disabled:k.value,error:M.value,onSubmit:async e=>{let t=e.has(`template`)?v(e):{text:S.value.trim()}
,r=O&&A(e,u)
,i=String(e.get(`to`))
,a=O&&i!==y(D,u)?void 0:x.value.trim()||void 0
,o={channel:D.channel,to:i,nick:a,...t,...r}
;w.current.body!==JSON.stringify(o)&&(w.current={body:JSON.stringify(o),key:c()}),await P(async()=>{let{session:e}=await n(`POST /v1/sessions`,{header:{"Idempotency-Key":w.current.key},body:o})
;p(),d(e)
})
},onClose:p,children:[i(e,{label:h(`new.channel`),value:D.channel,choices:m.map(e=>({value:e.channel,label:l(e.channel)})),onChange:({currentTarget:e})=>{g.value=e.value,M.value=``
}}),i(e,{name:`to`,label:h(T(D)?`new.phone`:O?`new.to`:`new.address`),value:_.value[D.channel]??y(D,u),required:!0,dir:`ltr`,autocomplete:`off`,onInput:({currentTarget:e})=>_.value={..._.value,[D.channel]:e.value}}),O?i(j,{recipient:u}):i(e,{label:h(`new.name`),hint:h(`new.optional`),value:x.value,autocomplete:`off`,onInput:({currentTarget:e})=>x.value=e.value}),i(I,{channel:D,name:x.value.trim(),text:S.value,isOptional:!!u.forward,onText:e=>S.value=e},D.channel)]}):null}
var F=({templates:e},t)=>e.map(({defaults:e,...n})=>({...n,values:Array.from({length:p(n.text)},(n,r)=>m(e[r]??``,t))}))
;function I({channel:t,name:n,isOptional:r,text:o,onText:s}){let c=t.templates.length>0
,l=a(c&&t.has_window)
;return i(d,{children:[c&&i(`fieldset`,{class:`switch first-message`,children:[i(`legend`,{class:`unseen`,children:h(`new.kind`)}),[!0,!1].map(e=>i(`label`,{children:[i(`input`,{type:`radio`,name:`kind`,checked:l.value===e,onChange:()=>l.value=e}),h(e?`template.open`:`new.text`)]},e))]}),l.value?i(w,{templates:F(t,n)}):i(d,{children:[i(e,{label:h(`new.message`),lines:4,value:o,required:!r,onInput:({currentTarget:e})=>s(e.value)}),i(`p`,{class:`channel-status`,children:[t.has_window&&i(`span`,{children:h(`new.needsWindow`)}),g(t.kind)&&i(S,{text:_(o,t.kind)})]})]})]})}
export{P as NewMessageDialog};