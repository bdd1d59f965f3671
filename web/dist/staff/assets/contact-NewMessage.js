import{An as e,Jn as t,N as n,Vr as r,Zr as i,_t as a,ft as o,gr as s,jn as c,ni as l,ut as u,wn as d,wt as f}from"./shared.js";import{C as p,D as m,E as h,F as g,N as _,O as v,P as y,S as b,V as x,b as S,k as C,l as w,x as T,y as E,z as D}from"./channels.js";import{a as O,y as k}from"./talk.js";var A=(e,{forward:t})=>({subject:String(e.get(`subject`)),cc:x(String(e.get(`cc`))),...t&&{forward:{session:t.model.session,messages:e.getAll(`forward`).map(Number)}}})
;function j({recipient:{forward:e}}){return d(l,{children:[d(f,{name:`cc`,label:`Cc`,hint:D(`new.optional`),dir:`ltr`,autocomplete:`off`}),d(f,{name:`subject`,label:D(`new.subject`),defaultValue:e?.subject?`Fwd: ${e.subject}`:``,required:!0,autocomplete:`off`}),e&&d(M,{model:e.model})]})}
function M({model:e}){let{amendments:t}=w(e).value
,n=e.events.value.filter(e=>{let{isRetracted:n,isGone:r}=t.get(`attachment`in e&&e.attachment||e.seq)??{}
;return(e.type===`message`||e.type===`notice`&&e.kind===`file`&&e.here)&&e.audience===`all`&&!n&&!r})
;return d(`fieldset`,{class:`options`,children:[d(`legend`,{children:D(`new.include`)}),d(`div`,{class:`scrolls`,children:n.map(t=>d(`label`,{class:`option`,children:[d(`input`,{type:`checkbox`,name:`forward`,value:t.seq,defaultChecked:e.party(t.by)?.role===`customer`}),d(`span`,{class:`grow`,children:[d(`span`,{class:`cut`,dir:`auto`,children:k(t)}),d(`span`,{class:`small-text soft`,children:O(t,e)})]})]},t.seq))})]})}
function N(e,t){return e.code===`session_open`?D(t?`new.openSubject`:`new.open`):e.status===422&&e.field===`to`&&t?D(`new.badAddress`):e.status===422&&e.field===`cc`?D(`email.badCc`):e.status===422&&e.field===`forward`?D(`new.badSelection`):e.code===`not_allowed`&&e.field===`to`?D(`new.blocked`):o(e)}
function P({recipient:o,onStarted:l,onClose:h}){let g=b(c.value?.channels,o)
,_=r(``)
,v=r({})
,y=r(n(o.name))
,x=r(``)
,C=i({body:``,key:``})
,w=g.find(e=>e.channel===_.value)??S(g,o)
,O=!!w&&T(w)
,{busy:k,error:M,run:P}=u(e=>N(e,O))
;return w?d(a,{title:D(o.forward?`email.forward`:`new.title`),action:D(`new.send`),disabled:k.value,error:M.value,onSubmit:async e=>{let n=e.has(`template`)?m(e):{text:x.value.trim()}
,r=O&&A(e,o)
,i=String(e.get(`to`))
,a=O&&i!==E(w,o)?void 0:y.value.trim()||void 0
,c={channel:w.channel,to:i,nick:a,...n,...r}
;C.current.body!==JSON.stringify(c)&&(C.current={body:JSON.stringify(c),key:s()}),await P(async()=>{let{session:e}=await t(`POST /v1/sessions`,{header:{"Idempotency-Key":C.current.key},body:c})
;h(),l(e)
})
},onClose:h,children:[d(f,{label:D(`new.channel`),value:w.channel,choices:g.map(t=>({value:t.channel,label:e(t.channel)})),onChange:({currentTarget:e})=>{_.value=e.value,M.value=``
}}),d(f,{name:`to`,label:D(p(w)?`new.phone`:O?`new.to`:`new.address`),value:v.value[w.channel]??E(w,o),required:!0,dir:`ltr`,autocomplete:`off`,onInput:({currentTarget:e})=>v.value={...v.value,[w.channel]:e.value}}),O?d(j,{recipient:o}):d(f,{label:D(`new.name`),hint:D(`new.optional`),value:y.value,autocomplete:`off`,onInput:({currentTarget:e})=>y.value=e.value}),d(I,{channel:w,name:y.value.trim(),text:x.value,isOptional:!!o.forward,onText:e=>x.value=e},w.channel)]}):null}
var F=({templates:e},t)=>e.map(({defaults:e,...n})=>({...n,values:Array.from({length:C(n.text)},(n,r)=>v(e[r]??``,t))}))
;function I({channel:e,name:t,isOptional:n,text:i,onText:a}){let o=e.templates.length>0
,s=r(o&&e.has_window)
;return d(l,{children:[o&&d(`fieldset`,{class:`switch first-message`,children:[d(`legend`,{class:`unseen`,children:D(`new.kind`)}),[!0,!1].map(e=>d(`label`,{children:[d(`input`,{type:`radio`,name:`kind`,checked:s.value===e,onChange:()=>s.value=e}),D(e?`template.open`:`new.text`)]},e))]}),s.value?d(h,{templates:F(e,t)}):d(l,{children:[d(f,{label:D(`new.message`),lines:4,value:i,required:!n,onInput:({currentTarget:e})=>a(e.value)}),d(`p`,{class:`channel-status`,children:[e.has_window&&d(`span`,{children:D(`new.needsWindow`)}),y(e.kind)&&d(_,{text:g(i,e.kind)})]})]})]})}
export{P as NewMessageDialog};