import{Cn as e,Hr as t,Mr as n,P as r,Sn as i,_t as a,at as o,gn as s,qr as c,rt as l,sr as u,ut as d,zn as f}from"./shared.js";import{D as p,E as m,L as h,M as g,N as _,T as v,_ as y,b,c as x,j as S,v as C,w,x as T,y as E,z as D}from"./channels.js";import{a as O,v as k}from"./talk.js";var A=(e,{forward:t})=>({subject:String(e.get(`subject`)),cc:D(String(e.get(`cc`))),...t&&{forward:{session:t.model.session,messages:e.getAll(`forward`).map(Number)}}})
;function j({recipient:{forward:e}}){return s(c,{children:[s(a,{name:`cc`,label:`Cc`,hint:h(`new.optional`),dir:`ltr`,autocomplete:`off`}),s(a,{name:`subject`,label:h(`new.subject`),defaultValue:e?.subject?`Fwd: ${e.subject}`:``,required:!0,autocomplete:`off`}),e&&s(M,{model:e.model})]})}
function M({model:e}){let{amendments:t}=x(e).value
,n=e.events.value.filter(e=>{let{isRetracted:n,isGone:r}=t.get(`attachment`in e&&e.attachment||e.seq)??{}
;return(e.type===`message`||e.type===`notice`&&e.kind===`file`&&e.here)&&e.audience===`all`&&!n&&!r})
;return s(`fieldset`,{class:`options`,children:[s(`legend`,{children:h(`new.include`)}),s(`div`,{class:`scrolls`,children:n.map(t=>s(`label`,{class:`option`,children:[s(`input`,{type:`checkbox`,name:`forward`,value:t.seq,defaultChecked:e.party(t.by)?.role===`customer`}),s(`span`,{class:`grow`,children:[s(`span`,{class:`cut`,dir:`auto`,children:k(t)}),s(`span`,{class:`small-text soft`,children:O(t,e)})]})]},t.seq))})]})}
function N(e,t){return e.code===`session_open`?h(t?`new.openSubject`:`new.open`):e.status===422&&e.field===`to`&&t?h(`new.badAddress`):e.status===422&&e.field===`cc`?h(`email.badCc`):e.status===422&&e.field===`forward`?h(`new.badSelection`):e.code===`not_allowed`&&e.field===`to`?h(`new.blocked`):o(e)}
function P({recipient:o,onStarted:c,onClose:p}){let m=b(e.value?.channels,o)
,g=n(``)
,_=n({})
,x=n(r(o.name))
,S=n(``)
,w=t({body:``,key:``})
,D=m.find(e=>e.channel===g.value)??C(m,o)
,O=!!D&&E(D)
,{busy:k,error:M,run:P}=l(e=>N(e,O))
;return D?s(d,{title:h(o.forward?`email.forward`:`new.title`),action:h(`new.send`),disabled:k.value,error:M.value,onSubmit:async e=>{let t=e.has(`template`)?v(e):{text:S.value.trim()}
,n=O&&A(e,o)
,r=String(e.get(`to`))
,i=O&&r!==y(D,o)?void 0:x.value.trim()||void 0
,a={channel:D.channel,to:r,nick:i,...t,...n}
;w.current.body!==JSON.stringify(a)&&(w.current={body:JSON.stringify(a),key:u()}),await P(async()=>{let{session:e}=await f(`POST /v1/sessions`,{header:{"Idempotency-Key":w.current.key},body:a})
;p(),c(e)
})
},onClose:p,children:[s(a,{label:h(`new.channel`),value:D.channel,choices:m.map(e=>({value:e.channel,label:i(e.channel)})),onChange:({currentTarget:e})=>{g.value=e.value,M.value=``
}}),s(a,{name:`to`,label:h(T(D)?`new.phone`:O?`new.to`:`new.address`),value:_.value[D.channel]??y(D,o),required:!0,dir:`ltr`,autocomplete:`off`,onInput:({currentTarget:e})=>_.value={..._.value,[D.channel]:e.value}}),O?s(j,{recipient:o}):s(a,{label:h(`new.name`),hint:h(`new.optional`),value:x.value,autocomplete:`off`,onInput:({currentTarget:e})=>x.value=e.value}),s(I,{channel:D,name:x.value.trim(),text:S.value,isOptional:!!o.forward,onText:e=>S.value=e},D.channel)]}):null}
var F=({templates:e},t)=>e.map(({defaults:e,...n})=>({...n,values:Array.from({length:p(n.text)},(n,r)=>m(e[r]??``,t))}))
;function I({channel:e,name:t,isOptional:r,text:i,onText:o}){let l=e.templates.length>0
,u=n(l&&e.has_window)
;return s(c,{children:[l&&s(`fieldset`,{class:`switch first-message`,children:[s(`legend`,{class:`unseen`,children:h(`new.kind`)}),[!0,!1].map(e=>s(`label`,{children:[s(`input`,{type:`radio`,name:`kind`,checked:u.value===e,onChange:()=>u.value=e}),h(e?`template.open`:`new.text`)]},e))]}),u.value?s(w,{templates:F(e,t)}):s(c,{children:[s(a,{label:h(`new.message`),lines:4,value:i,required:!r,onInput:({currentTarget:e})=>o(e.value)}),s(`p`,{class:`channel-status`,children:[e.has_window&&s(`span`,{children:h(`new.needsWindow`)}),g(e.kind)&&s(S,{text:_(i,e.kind)})]})]})]})}
export{P as NewMessageDialog};