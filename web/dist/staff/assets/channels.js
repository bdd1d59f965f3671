const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./contact-NewMessage.js`,`./shared.js`,`./shared.css`,`./talk.js`,`./talk.css`]))=>i.map(i=>d[i])
;import{$n as e,$r as t,An as n,Ar as r,At as i,Bt as a,Cn as o,Dr as s,Et as c,Fn as l,Fr as u,Ft as d,Gr as f,I as p,Ir as m,It as h,J as g,Jn as _,Jr as v,Jt as ee,Lr as y,Mn as te,Mr as ne,Mt as re,Or as ie,Pt as ae,Q as oe,Qn as se,Qr as ce,Rt as b,Sn as le,Tn as x,Tr as ue,Tt as S,Vn as de,Vr as C,Xr as et,Yr as tt,Zr as w,an as nt,cn as rt,cr as it,fr as at,ft as ot,ii as st,jn as ct,kn as T,lt,mn as E,mr as ut,ni as D,nr as dt,on as en,ot as tn,pr as nn,pt as O,q as rn,qr as an,qt as on,sn,ti as k,tn as cn,ut as ln,vr as A,vt as un,xr as dn,yt as j,zt as er}from"./shared.js";import{A as tr,D as nr,E as rr,S as ir,a as ar,c as or,d as sr,f as cr,l as lr,o as ur,p as dr,r as ei,u as ti,v as M,w as ni,y as ri}from"./talk.js";var ii=new Map([[`whatsapp`,nt],[`twilio`,E],[`smpp`,E],[`sms`,E],[`email`,cn],[`telegram`,en],[`instagram`,ae]])
,ai=e=>ii.get(e)??re
;function oi({channel:e,...t}){let r=e?ai(n(e)?.kind??e):o
;return x(r,{...t})}
function si({channel:e,bare:t}){if(!e)return null;let n=ct(e)
;return x(`span`,{class:`channel-badge`,title:n,children:[!t&&x(oi,{channel:e,size:`small`}),x(`span`,{class:`cut`,dir:`auto`,children:n})]})}
var N=`customer.subject`
,P=`system.cc`
,ci=`staff.email_cc`
,li=`system.written_to`
,F=(e=``)=>e.split(/[\s,;<>"]+/).filter(t=>e.includes(`<`)?t.includes(`@`):t)
,I=e=>/^[^@<>()[\]:"*\\]+@[\p{L}\p{N}-]+(\.[\p{L}\p{N}-]+)+$/u.test(e)
,ui=e=>e.startsWith(`unverified:`)
,di=e=>e.replace(/^(unverified:)?(service=.*:)?/,``)
,L={"status.sending":`Sending`,"status.retrying":`Not sent yet, retrying`,"status.sent":`Sent`,"status.delivered":`Delivered`,"status.read":`Read`,"status.skipped":`Not sent`,"status.failed":`Failed`,"status.duplicated":`Possibly sent twice`,"status.fallback":`Simplified for this channel`,"status.final":`This channel does not report delivery or reading, so Sent is the final status.`,"status.code":`Provider code: {code}`,"status.resend":`Resend`,"status.cancel":`Cancel sending`,"reason.unavailable":`The provider is unavailable.`,"reason.rate_limited":`The provider's rate limit was reached.`,"reason.credentials":`The provider rejected our account. Tell an administrator.`,"reason.timeout":`The provider did not confirm the message, but it may have arrived.`,"reason.reply_window_closed":`The reply window was closed.`,"reason.quota_exceeded":`No messages were left until the customer writes again.`,"reason.opted_out":`The customer has opted out.`,"reason.unreachable":`The customer cannot be reached at this address.`,"reason.unsupported":`The channel cannot carry this content.`,"reason.template":`The provider rejected the template or its values.`,"reason.rejected":`The provider rejected the message.`,"reason.expired":`It could not be sent in time.`,"reason.unconfigured":`The channel is no longer configured.`,"reason.automatic_limit":`Automatic messages to this address are paused to prevent a loop.`,"reason.cancelled":`It was canceled or no longer needed.`,"message.edited":`Edited`,"message.unsent":`The customer unsent this message`,"message.retracted":`Retracted`,"message.retract":`Retract`,"message.retractSure":`Retract this message?`,"message.redact":`Redact`,"redact.title":`Redact a message`,"redact.titleField":`Redact a text`,"redact.wholeField":`Redact whole text`,"redact.data":`Redact customer data`,"redact.select":`Select the text to remove, or select nothing to remove all of it`,"redact.result":`Result`,"redact.selection":`Redact selection`,"redact.whole":`Redact whole message`,"redact.versions":`The message was edited. Its earlier versions are redacted completely.`,"redact.warning":`This cannot be undone. Copies that were already sent to other systems stay there.`,"message.reply":`Reply with a quote`,"message.reaction":`Reaction:`,"message.template":`Template: {name}`,"message.fromApp":`Sent from the {app} app`,"message.fromOtherApp":`Sent from another app`,"quote.label":`In reply to`,"quote.missing":`An earlier message`,"quote.drop":`Remove the quote`,"file.unnamed":`File`,"file.pending":`Receiving the file`,"file.failed.unavailable":`The file could not be downloaded. Ask the customer to send it again.`,"file.failed.too_large":`The file is too large and was not stored.`,"file.failed.type":`Files of this type are not accepted.`,"file.failed.infected":`The virus scanner rejected the file.`,"file.failed.not_allowed":`This conversation accepts no more files.`,"file.unplayable":`This browser cannot play the recording. Download it to listen.`,"event.optedOut":`The customer opted out of messages on this channel`,"event.optedIn":`The customer accepts messages again`,"event.entry":`The customer came from: {entry}`,"event.emailed":`Unread messages were emailed to the customer`,"event.emailDelayed":`The email to the customer is delayed and will be retried`,"event.emailBounced":`The mail server rejected the customer's email address`,"event.emailFailed":`Unread messages could not be emailed to the customer`,"window.days":`{count} days left to reply`,"window.hours":`{count} h left to reply`,"window.minutes":`{count} min left to reply`,"window.quota":`{left} of {limit} messages left`,"closed.window":`The reply window is closed.`,"closed.quota":`No messages are left.`,"closed.optedOut":`The customer has opted out. Nothing can be sent on this channel until they opt in again.`,"closed.useTemplate":`Until the customer writes, you can only send a template. Your draft is kept.`,"closed.wait":`You can reply when the customer writes again. Your draft is kept.`,"sms.segments":{one:`{count} SMS segment`,other:`{count} SMS segments`},"sms.ucs2":`{character} forces UCS-2, which has shorter segments`,"fallback.menu":`This channel shows the choices as a numbered menu:`,"fallback.cards":`This channel sends the cards one by one:`,"fallback.link":`This channel shows the link as text:`,"fallback.form":`This channel has no forms, and sends only the text:`,"fallback.markup":`WhatsApp receives the formatting in its own notation:`,"fallback.plain":`This channel has no formatting, and sends:`,"fallback.file":`This channel sends the file as a link.`,"template.open":`Template`,"template.choose":`Choose a template`,"template.title":`Send a template`,"template.value":`Value {number}`,"template.preview":`Preview`,"template.send":`Send template`,"new.title":`New message`,"new.channel":`Channel`,"new.phone":`Phone number`,"email.to":`To: {address}`,"email.subject":`Subject: {subject}`,"email.cc":`Cc recipients will not get your reply: {addresses}`,"email.unverified":`Unverified sender: someone else may have used this address.`,"email.hint":`Write an email. Alt+Enter sends it.`,"email.by":`By email`,"email.unfold":`Show quoted text`,"email.fold":`Hide quoted text`,"email.writtenTo":`Sent to {address}`,"email.addCc":`Add an address`,"email.add":`Add {address}`,"email.remove":`Remove {address}`,"email.badCc":`Cc takes up to ten addresses, such as ann@example.com.`,"email.forward":`Forward by email`,"email.forwarded":`Forwarded by email`,"email.source":`Original conversation`,"email.copy":`Latest forward`,"redact.forwarded":`Messages were forwarded. The stored copies are redacted too, but not the sent emails.`,"new.to":`To`,"new.subject":`Subject`,"new.include":`Messages and files to include`,"new.openSubject":`This person already has an open conversation with this subject.`,"new.badAddress":`Enter one recipient's address, such as ann@example.com.`,"new.badSelection":`Select 1 to 100 messages or files.`,"new.address":`Address`,"new.name":`Customer's name`,"new.optional":`optional`,"new.kind":`Send`,"new.text":`Text`,"new.message":`Message`,"new.needsWindow":`This channel accepts text only if the customer has written recently.`,"new.send":`Send`,"new.open":`This customer already has an open conversation on this channel.`,"new.blocked":`This customer is blocked. Unblock them first.`,"block.open":`Block`,"block.title":`Block {name}?`,"block.channel":`This ends the conversation. New messages from this address are dropped until the block expires.`,"block.web":`This ends the conversation. New chats of this contact close at once until the block expires.`,"block.for":`Duration`,"block.days":{one:`{count} day`,other:`{count} days`},"block.until":`Blocked until {time}`,"block.lift":`Unblock`}
,R=m(L,{de:()=>u(()=>import(`./channels-de.js`),[],import.meta.url)})
,ea=10
;function ta({outbox:e},t){return F(e.value.flatMap(({frame:e,state:t})=>e.op===`data`&&t!==`refused`?e.set?.[`staff.email_cc`]??[]:[]).at(-1)??t[`staff.email_cc`]).filter(I)}
function na({model:e,data:t}){let n=ta(e,t)
,r=[...n,...F(t[li])]
,i=F(t[P]).filter(e=>I(e)&&!r.includes(e))
,a=t=>e.thread.post({op:`data`,set:{[ci]:t.join(`, `)}})
,o=e=>{let t=[...new Set([...n,...F(e.value)])]
;if(t.length>ea||!t.every(I))return e.setCustomValidity(R(`email.badCc`));t.length>n.length&&a(t),e.value=``
}
;return x(`fieldset`,{class:`email-cc`,"aria-label":`Cc`,children:[`Cc:`,n.map(e=>x(`span`,{class:`chip`,children:[x(`bdi`,{class:`cut`,children:e}),x(S,{bare:!0,small:!0,icon:er,iconLabel:R(`email.remove`,{address:e}),onClick:()=>a(n.filter(t=>t!==e))})]},e)),i.slice(0,ea-n.length).map(e=>x(S,{bare:!0,small:!0,icon:sn,onClick:()=>a([...n,e]),children:x(`span`,{class:`cut`,children:R(`email.add`,{address:e})})},e)),x(`input`,{inputMode:`email`,autocomplete:`off`,"aria-label":R(`email.addCc`),placeholder:R(`email.addCc`),onInput:({currentTarget:e})=>e.setCustomValidity(``),onBlur:({currentTarget:e})=>o(e),onKeyDown:e=>{e.key!==`Enter`||e.isComposing||(e.preventDefault(),o(e.currentTarget),e.currentTarget.reportValidity())
}})]})}
function ra({model:e,channel:t,data:n}){let r=t?.kind===`email`?t.address:``
,[i,a]=[n[N],n[P]]
,{value:o}=e.events
,s=o[0]?.by_staff&&!o.some(e=>e.type===`message`&&e.email)
,c=t?.forwarded_from??n[`system.continues`]
;return x(`div`,{class:`channel-status email-header`,children:[r&&x(`span`,{class:`cut`,children:R(`email.to`,{address:y(di(r))})}),r&&i&&x(`span`,{class:`cut`,title:i,children:R(`email.subject`,{subject:(s&&t?.cc?``:`Re: `)+y(i)})}),c&&x(`a`,{href:oe({open:c}),children:R(`email.source`)}),n[`system.forwarded_to`]&&x(`a`,{href:oe({open:n[`system.forwarded_to`]}),children:R(`email.copy`)}),ui(r)&&x(`span`,{class:`caution`,children:R(`email.unverified`)}),t?.cc&&x(na,{model:e,data:n}),a&&!t?.cc&&x(`span`,{class:`caution cut`,title:a,children:R(`email.cc`,{addresses:y(a)})})]})}
var z=e=>e.filter(e=>e?.trim()).join(`
`)
;function B(e,t,n){let r=t?.items[0]
;if(!t||!r)return null;switch(t.type){case`quick_replies`:case`list`:case`time`:return ia(t,n)?null:{kind:`menu`,text:z([tr(e,t),oa(t.items)])};case`cards`:return aa(t,n)?null:{kind:`cards`,text:sa(tr(e,t),t)};case`link`:return n.link&&r.url?null:ca(e,r);case`media`:return r.file||la(r.url)&&n.files.length>0?null:ca(e,r);case`form`:return n.forms?null:{kind:`form`,text:e}}}
function ia({type:e,items:t,multiple:n},r){let i=e=>e!==null&&t.length>=e.min_items&&t.length<=e.max_items&&(e.multiple||!n)
;return i(r.quick_replies)||i(r.list)||e===`time`&&i(r.time)}
function aa({items:e},{cards:t}){return!t||e.length<t.min_cards||e.length>t.max_cards?!1:e.every(({actions:e=[]})=>e.length<=t.max_actions)}
function oa(e,t=1){return z(e.flatMap(({title:n,text:r,section:i},a)=>[i===e[a-1]?.section?void 0:i,`${t+a}. ${n}${r?` - ${r}`:``}`]))}
function sa(e,{items:t}){let n=1
;return[e,...t.map(({title:e,text:t,image:r,actions:i=[]})=>{let a=i.filter(({url:e})=>!e)
,o=i.filter(({url:e})=>e).map(e=>`${e.title}: ${e.url}`)
;return n+=a.length,z([e,t,r,...o,oa(a,n-a.length)])})].filter(Boolean).join(`

`)}
function ca(e,{title:t,text:n,url:r}){return{kind:`link`,text:z([e,...[t,n,r].filter(t=>t&&!e.includes(t))])}}
var la=(e=``)=>/^[^?#]*\.(jpe?g|png)([?#]|$)/i.test(e)
;function ua(e,t){if(!e)return null;let{window:n,quota:r,opted_out:i}=e
;return i?`optedOut`:n?!n.closes_at||Date.parse(n.closes_at)<=t?`window`:r?.left===0?`quota`:n.open?null:`window`:null}
function V(e,t){return t===`open`?e:(nr(),rr(e,t===`whatsapp`?`whatsapp`:`plain`))}
var da=/[\n\r -Z_a-z£¥èéùìòÇØøÅåΔΦΓΛΩΠΨΣΘΞÆæßÉ¤¡ÄÖÑÜ§¿äöñüà]/
,eo=/[\f^{}\\[~\]|€]/
,to=e=>Intl.Segmenter?Array.from(new Intl.Segmenter().segment(e),({segment:e})=>e):[...e]
;function no(e){let t=e.normalize(`NFC`)
,n=[...t].find(e=>!da.test(e)&&!eo.test(e))
,[r,i]=n?[70,67]:[160,153]
,a=e=>e.length+(n?0:[...e].filter(e=>eo.test(e)).length)
;if(a(t)<=r)return{segments:1,forcesUcs2:n};let[o,s]=[1,0]
;for(let e
 of to(t).flatMap(e=>a(e)>i?[...e]:[e]))s+a(e)>i&&([o,s]=[o+1,0]),s+=a(e);
return{segments:o,forcesUcs2:n}}
var H=e=>e===`twilio`||e===`smpp`
;function ro({obstacle:e,onTemplate:t}){let n=e===`optedOut`
;return x(`div`,{class:`channel-notice`,role:`status`,children:[x(n?le:b,{}),x(`p`,{children:n?R(`closed.optedOut`):x(D,{children:[x(`b`,{children:R(`closed.${e}`)}),` `,R(t?`closed.useTemplate`:`closed.wait`)]})}),!n&&t&&x(S,{small:!0,onClick:t,children:R(`template.choose`)})]})}
function io({channel:e,text:t,content:n}){let{window:r,quota:i,kind:a,capabilities:o}=e
,c=V(t,a)
,l=r?.closes_at
,u=l&&function(e,t){let n=Math.floor((Date.parse(e)-t)/6e4)
;return n>=2880?{unit:`days`,count:Math.floor(n/1440)}:n>=60?{unit:`hours`,count:Math.floor(n/60)}:{unit:`minutes`,count:Math.max(1,n)}}(l,tn.value)
;return x(`p`,{class:`channel-status`,children:[l&&u&&x(`span`,{class:u.unit===`minutes`?`running-out`:``,title:s(l),children:R(`window.${u.unit}`,{count:u.count})}),i&&x(`span`,{class:i.left<=1?`running-out`:``,children:R(`window.quota`,i)}),H(a)&&x(ao,{text:(o&&B(c,n,o)?.text)??c})]})}
function ao({text:e}){if(!e.trim())return null;let{segments:t,forcesUcs2:n}=no(e.trim())
;return x(D,{children:[x(`span`,{children:R(`sms.segments`,{count:t})}),n&&x(`span`,{children:R(`sms.ucs2`,{character:y(function(e){let t=`U+${(e.codePointAt(0)??0).toString(16).toUpperCase().padStart(4,`0`)}`
;return/[\p{C}\p{Z}\p{M}]/u.test(e)?t:`${e} (${t})`}(n))})})]})}
function oo({channel:e,text:t,content:n,hasFile:r}){let{capabilities:i,kind:a}=e
,o=V(t,a)
,s=o===t?null:{kind:a===`whatsapp`?`markup`:`plain`,text:o}
,c=(i&&B(o,n,i))??s
;return x(D,{children:[c&&x(`figure`,{class:`channel-preview`,children:[x(`figcaption`,{children:R(`fallback.${c.kind}`)}),x(`p`,{dir:`auto`,tabIndex:0,children:c.text})]}),r&&i?.files.length===0&&x(`p`,{class:`channel-status`,children:R(`fallback.file`)})]})}
var so=/\{\{\s*(\d+)\s*\}\}/g
,co=e=>Math.max(0,...Array.from(e.matchAll(so),([,e])=>Number(e)))
,lo=(e,t)=>e.replace(so,(e,n)=>t[Number(n)-1]?.trim().replace(/\s+/g,` `)||e)
;function uo(e,t){let n=e.split(/\{\{\s*nick\s*\}\}/)
;return n.some(e=>/\{[{%]/.test(e))?``:n.join(t)}
var es=e=>({template:String(e.get(`template`)),values:e.getAll(`value`).map(String)})
;function ts({templates:e}){let t=C(``)
,n=C({})
,r=e.find(e=>e.key===t.value)??e[0]
;if(!r)return null;let i=e=>`${r.key} ${e}`
,a=r.values.map((e,t)=>n.value[i(t)]??e)
;return x(D,{children:[x(c,{name:`template`,label:R(`template.open`),value:r.key,choices:e.map(e=>({value:e.key,label:`${A(e.key)} (${ie(e.language.replace(`_`,`-`))})`})),onChange:({currentTarget:e})=>t.value=e.value}),a.map((e,t)=>x(c,{name:`value`,label:R(`template.value`,{number:t+1}),value:e,required:!0,autocomplete:`off`,onInput:({currentTarget:e})=>n.value={...n.value,[i(t)]:e.value}},i(t))),x(`figure`,{class:`channel-preview`,children:[x(`figcaption`,{children:R(`template.preview`)}),x(`p`,{dir:`auto`,children:lo(r.text,a)})]})]})}
function ns({templates:e,onSend:t,onClose:n}){return x(j,{title:R(`template.title`),action:R(`template.send`),onSubmit:e=>{t(es(e)),n()
},onClose:n,children:x(ts,{templates:e})})}
var rs=[1,7,30,90,365]
,is=7
;function as({session:e,name:t,isOnChannel:n,revision:r}){let a={session:e}
,o=O(()=>_(`GET /v1/sessions/{session}/block`,{path:a}),e,r)
,c=C(!1)
,{busy:l,error:u,run:d}=ot()
,f=e=>d(async()=>{let t=await e()
;o.cancel(),o.data.value=t,c.value=!1
})
,p=e=>()=>{u.value=``,c.value=e
}
,m=e=>f(()=>dt(`PUT /v1/sessions/{session}/block`,{path:a,body:{for:`${e.get(`days`)}d`}}))
,h=()=>f(()=>dt(`DELETE /v1/sessions/{session}/block`,{path:a}))
;if(!o.data.value)return null;let{until:g}=o.data.value
;return x(D,{children:[x(`div`,{class:g?`block-control blocked`:`block-control`,children:[g&&x(`span`,{class:`grow`,title:s(g),children:R(`block.until`,{time:ue(g)})}),x(S,{small:!0,...g?{}:{bare:!0,icon:i},onClick:g?h:p(!0),children:R(g?`block.lift`:`block.open`)})]}),c.value?x(j,{title:R(`block.title`,{name:y(t)}),action:R(`block.open`),disabled:l.value,error:u.value,onSubmit:m,onClose:p(!1),children:[x(`p`,{children:R(n?`block.channel`:`block.web`)}),x(os,{})]}):x(un,{text:u.value})]})}
function os(){let e=C(String(is))
;return x(c,{name:`days`,label:R(`block.for`),value:e.value,choices:rs.map(e=>({value:String(e),label:R(`block.days`,{count:e})})),onChange:({currentTarget:t})=>e.value=t.value})}
var U=({channel:e},{identifiers:t})=>t.find(({kind:t,scope:n})=>t===`channel`&&n===e)?.value
,ss=({kind:e,can_start:t})=>e===`email`&&t
,cs=(e=[],t)=>e.filter(e=>t.forward?ss(e):e.can_start||U(e,t))
;function ls(e,t){let n=t.identifiers.filter(({kind:t})=>t===(e.kind===`email`?`email`:`phone`))
;return U(e,t)??(n.find(({verified:e})=>e)??n[0])?.value??``}
var W=({kind:e})=>e===`whatsapp`||H(e)
,us=(e,t)=>e.find(({channel:e})=>e===t.channel)??e.find(e=>W(e)&&ls(e,t))??e.find(e=>U(e,t))??e.find(W)??e[0]
;function ds({recipient:e,onOpen:t}){return!l()||cs(te.value?.channels,e).length===0?null:x(S,{small:!0,icon:re,onClick:()=>t(e),children:R(`new.title`)})}
var ec=lt(async()=>(await u(async()=>{let{NewMessageDialog:e}=await import(`./contact-NewMessage.js`)
;return{NewMessageDialog:e}},__vite__mapDeps([0,1,2,3,4]),import.meta.url)).NewMessageDialog)
;function tc(e,{from:t,to:n}){if(t>=n)return[];let r=(e.codePointAt(t-1)??0)>65535
;return[{start:[...e.slice(0,t)].length-Number(r),end:[...e.slice(0,n)].length}]}
function nc(e,t){if(!t?.text)return{from:0,to:0};let{before:n,text:r}=t
,i=rc(n+r,r).length-1
,a=rc(e,r)[i]
;return a===void 0?{from:0,to:0}:{from:a,to:a+r.length}}
function rc(e,t){let n=[]
;for(let r=e.indexOf(t)
;r>=0;r=e.indexOf(t,r+1))n.push(r);
return n}
var ic=an(0)
,ac=t=>t instanceof rn&&l()&&(e.value||se.value)
;function oc(e,t=``){let n=getSelection()
;if(!n?.rangeCount)return null;let r=n.getRangeAt(0)
,i=[...e?.querySelectorAll(`.message .text`)??[]].find(e=>e.contains(r.commonAncestorContainer))
;if(!i)return null;let a=new Range
;return a.setStart(i,0),a.setEnd(r.startContainer,r.startOffset),{before:t+a.toString(),text:r.toString()}}
async function sc(e,{versions:t,field:n},r){let i=n?{field:n}:{}
;for(let n
 of t){let a=n===t.at(-1)?r:[]
,o={session:e.session,seq:n}
;await _(`POST /v1/sessions/{session}/messages/{seq}/redact`,{path:o,body:a.length?{...i,ranges:a}:i}),e.showRedaction({...i,of:n,ranges:a}),ic.value+=1
}}
function cc({model:e,message:n,onClose:r}){let{versions:i,text:a,selected:o}=n
,s=t()
,c=w(null)
,l=C(nc(a,o))
,{busy:u,error:d,run:f}=ot()
,p=a.replaceAll(`\r`,` `)
;ce(()=>{c.current?.focus(),c.current?.setSelectionRange(l.peek().from,l.peek().to)
},[]);
let m=({currentTarget:e})=>{l.value={from:e.selectionStart,to:e.selectionEnd}
}
,h=e.events.value.some(e=>e.type===`data`&&e.set[`system.forwarded_to`])
,g=tc(a,l.value)
;return x(j,{title:R(n.field?`redact.titleField`:`redact.title`),action:R(g.length?`redact.selection`:n.field?`redact.wholeField`:`redact.whole`),disabled:u.value,error:d.value,onSubmit:()=>void f(()=>sc(e,n,g).then(r)),onClose:r,children:[x(`div`,{class:`labelled`,children:[x(`label`,{class:`label`,for:s,children:R(`redact.select`)}),x(`textarea`,{id:s,ref:c,class:`field`,rows:4,dir:`auto`,inputMode:`none`,spellcheck:!1,"aria-readonly":`true`,value:p,onBeforeInput:e=>e.preventDefault(),onInput:({currentTarget:e})=>e.value=p,onSelect:m,onKeyUp:m,onClick:m})]}),x(`div`,{class:`labelled`,children:[x(`span`,{class:`label`,children:R(`redact.result`)}),x(`p`,{class:`redacted-preview`,dir:`auto`,children:ut(a,g)})]}),i.length>1&&!n.field&&x(`p`,{children:R(`redact.versions`)}),h&&x(`p`,{children:R(`redact.forwarded`)}),x(`p`,{class:`soft`,children:R(`redact.warning`)})]})}
function lc(e,t,{edits:n=[],caption:r,file:i}={}){let a=(t,n)=>n?{versions:[e.seq],text:n,field:t}:null
;return e.type===`message`||e.type===`note`?{versions:[e.seq,...n],text:e.text}:r?{versions:n,text:r}:t?e.type===`consult_requested`?a(`note`,e.note):e.type===`attachment_pending`?i?{versions:[...e.name?[e.seq]:[],i.seq],text:i.name,field:`name`}:a(`name`,e.name):e.type===`notice`?e.kind===`url`?a(`url`,e.url):e.kind===`file`?a(`name`,e.name):null:null:null}
function uc(e){let t=(e,t,n={})=>Object.entries(n).map(([n,r])=>({versions:[e],text:r,field:t+n}))
;return e.flatMap(e=>{let{seq:n}=e
;return e.type===`created`?[...t(n,`contact.`,e.contact),...t(n,`data.`,e.data)]:e.type===`joined`&&e.party.role===`customer`?t(n,``,{nick:e.party.nick}):e.type===`notice`&&e.kind===`nick`?t(n,``,{nick:e.nick}):`cc`in e&&e.cc?t(n,``,{cc:e.cc.join(`, `)}):e.type===`data`?t(n,`data.`,e.set):[]}).filter(({text:e})=>/[^*]/.test(e))}
function dc({model:e}){let t=C(null)
;if(!ac(e)||!T())return null;let n=uc(e.events.value)
;return x(D,{children:[n.length>0&&x(p,{label:R(`redact.data`),icon:on,children:x(`div`,{class:`redact-values`,children:n.map(e=>x(S,{bare:!0,onClick:()=>t.value=e,children:x(`span`,{class:`cut`,children:[e.field===`nick`?R(`new.name`):or(e.field.replace(/^\w+\./,``)),`:`,` `,x(`bdi`,{children:e.text})]})},`${e.versions} ${e.field}`))})}),t.value&&x(cc,{model:e,message:{...t.value,selected:null},onClose:()=>t.value=null})]})}
var G=([e])=>e?.type===`created`&&e.channel||``
,K=e=>_(`GET /v1/sessions/{session}/channel`,{path:{session:e}})
,el=[`attachment_pending`,`reaction`,`opt_out_changed`,`resend_requested`]
,tl=new WeakMap
;function nl(e){let{session:t,events:n,outbox:r}=e
,i=tl.get(e)??new ln(()=>K(t))
;tl.set(e,i);
let a=G(n.value)
,o=n.value.findLast(e=>M(e)!==null||el.includes(e.type))
,s=r.value.findLast(({state:e})=>e===`refused`)
,c=a!==``&&!i.data.value&&!i.problem.value
,l=w(``)
;return a&&!(c&&l.current)&&(l.current=`${o?.seq} ${s?.n}`),k(()=>(a&&i.load(),()=>i.cancel()),[i,a,l.current]),c?void 0:i.data.value}
var rl=e=>v(()=>f(()=>ua(e,tn.value)),[e]).value
;function il(e){let t=new Map
,n=new Map
,r=(e,t)=>n.set(e,{...n.get(e),...t})
,i=new Map
,a=e=>i.get(e)??e
;for(let o
 of e)if(o.type===`message_edited`){let e=t.get(o.of)
;e?.type===`message`?t.set(o.of,{...e,text:o.text}):r(a(o.of),{caption:o.text});
let i=[...n.get(a(o.of))?.edits??[],o.seq]
;r(a(o.of),{isEdited:!0,edits:i})
}else if(o.type===`message_deleted`&&o.retracted)r(o.of,{isRetracted:!0});
else if(o.type===`message_deleted`){let e=a(o.of)
;t.set(e,{...o,seq:e,at:t.get(e)?.at??o.at})
}else o.type===`reaction`?r(a(o.of),{reactions:al(n.get(a(o.of)),o)}):o.type===`attachment_failed`?r(o.of,{failure:o.why}):o.type===`notice`&&o.kind===`file`&&o.attachment!==void 0?(i.set(o.seq,o.attachment),r(o.attachment,{file:o})):(o.type===`file_gone`&&r(a(o.of),{isGone:!0}),t.set(o.seq,o));
return{events:[...t.values()].sort((e,t)=>e.seq-t.seq),bySeq:t,amendments:n}}
function al(e,{by:t,emoji:n}){let r=new Map(e?.reactions)
;return n?r.set(t,n):r.delete(t),r}
var q=[void 0,`sent`,`delivered`,`read`]
,J=(e,t)=>e&&q.indexOf(e)>q.indexOf(t)?e:t
;function ol(e){let t=new Map
,n
;for(let r
 of e){if(r.type===`delivery_target_added`&&r.kind===`channel`&&(n=r),!n||(sl(r,n.party)&&t.set(r.seq,{status:`sending`,position:r.seq}),!(`target`in r&&`of`in r)||r.target!==n.target))continue;let e=t.get(r.of)
;r.type===`resend_requested`&&t.set(r.of,{status:`sending`,position:r.seq}),r.type===`delivery_recorded`&&e&&t.set(r.of,cl(e,r)),r.type===`delivery_status`&&ll(t,r)
}let r=[...t.values()].find(({status:e})=>e===`retrying`)
;for(let e
 of t.values())r&&e.status===`sending`&&e.position>r.position&&(e.isBlocked=!0);
return t}
function sl(e,t){let n=e.type===`message`||e.type===`notice`&&(e.kind===`url`||e.kind===`file`)
,r=`external`in e&&e.external||`attachment`in e&&e.attachment!==void 0
,i=typeof e.audience==`object`?e.audience.only===t:e.audience===`all`
;return n&&i&&!r&&e.by!==t}
function cl(e,t){let{outcome:n,more:r,reason:i,code:a}=t
,o={...e,duplicated:e.duplicated||t.possibly_duplicated,fallback:e.fallback||t.fallback}
,s=n===`sent`?J(e.reached,`sent`):e.reached
;if(e.status===`failed`)return{...o,reached:s};let c=s!==void 0||o.duplicated||e.reason===`timeout`
;if(n===`skipped`&&c)return{...o,status:`skipped`,reason:`timeout`};let l={sent:r?`sending`:J(s,`sent`),unknown:`sending`,retrying:`retrying`,failed:`failed`,skipped:`skipped`}
;return{...o,status:l[n]??e.status,reached:s,reason:i,code:a}}
function ll(e,t){let{of:n,status:r,reason:i,code:a}=t
,o=e.get(n)
;if(o){if(r===`failed`)e.set(n,{...o,status:r,reason:i,code:a});
else if(e.set(n,ul(o,r)),t.up_to)for(let[t,n]
of e)n.position<o.position&&(n.status===`sent`||n.status===`delivered`)&&e.set(t,ul(n,r))
}}
function ul(e,t){let n=J(e.reached,t)
;return(e.status===`failed`||e.status===`skipped`?!e.reached:q.some(t=>t===e.status))?{...e,status:n,reached:n,reason:void 0,code:void 0}:{...e,reached:n}}
var dl=new WeakMap
;function Y(e){let t=dl.get(e)??f(()=>{let{value:t}=e.events
,n=t[0]?.type===`created`?t[0].service:``
;return{...il(t),channel:G(t),service:n,deliveries:ol(t)}})
;return dl.set(e,t),t}
var eu=[`referral_title`,`referral_text`,`referral_ref`,`intent`,`group`,`referral_type`,`referral_id`]
;function tu(e,t){switch(e.type){case`message_deleted`:return R(`message.unsent`);case`attachment_pending`:return e.name||R(`file.unnamed`);case`data`:{let r=e.set[P]
;if(r)return`Cc: ${y(r)}`;if(e.set[`system.forwarded_to`])return R(`email.forwarded`);if(e.set[`system.written_to`])return R(`email.writtenTo`,{address:y(e.set[li])});if(`staff.email_cc`in e.set||e.removed?.includes(`staff.email_cc`))return null;let i=e.set[N]
;if(i&&n(Y(t).peek().channel)?.kind===`email`)return R(`email.subject`,{subject:y(i)});let a=eu.flatMap(t=>e.set[`system.${t}`]??[]).slice(0,2)
;return a.length>0?R(`event.entry`,{entry:a.map(y).join(` · `)}):void 0}case`opt_out_changed`:return R(e.opted_out?`event.optedOut`:`event.optedIn`);case`delivery_recorded`:{let n=t.events.peek().find(t=>t.type===`delivery_target_added`&&t.target===e.target)
;return n?.type!==`delivery_target_added`||n.kind!==`email`?null:e.outcome===`sent`?R(`event.emailed`):e.outcome===`retrying`?R(`event.emailDelayed`):e.reason===`unreachable`?R(`event.emailBounced`):e.outcome===`failed`?R(`event.emailFailed`):null}case`attachment_failed`:case`delivery_status`:case`delivery_target_added`:case`delivery_target_removed`:case`message_edited`:case`message_redacted`:case`reaction`:case`resend_requested`:case`superseded`:return null;default:e.type
}}
var nu=new Map([[`whatsapp`,`WhatsApp`],[`messenger`,`Messenger`],[`instagram`,`Instagram`],[`x`,`X`]])
;function X(e,t){if(!(`external`in e&&e.external))return ar(e,t);let r=nu.get(n(Y(t).peek().channel)?.kind)
;return r?R(`message.fromApp`,{app:r}):R(`message.fromOtherApp`)}
var ru=16
,Z=new Map
;function iu(e,t){let n=`${e} ${t}`
,r=Z.get(n)??ei(e,t).finally(()=>Z.delete(n))
;return Z.set(n,r),r}
async function au(t,n){let r=t.files?.through||(e.peek()?``:t.session)
;for(let e=t
,i=0
;i<ru;i+=1){let[t]=e.events.peek()
,i=t?.type===`created`&&t.reopens
;if(!i)break;e=await iu(i,r).catch(e=>{if(r&&e instanceof at&&!e.retryable)return iu(i,``);throw e});
let a=e.events.peek().find(e=>e.id===n)
;if(a)return{model:e,seq:a.type===`delivery_recorded`?a.of:a.seq}}return null}
function Q({model:e,seq:t}){let{bySeq:n,amendments:r}=Y(e).value
,i=n.get(t)
,a=i?.type===`attachment_pending`?r.get(t)?.file??i:i
,o=e.party(i?.by)
;return x(`blockquote`,{class:`quote`,children:[x(`span`,{class:`unseen`,children:[R(`quote.label`),` `]}),o?.nick&&x(`b`,{children:ir(o)}),x(`span`,{class:`cut`,dir:`auto`,children:(a&&(M(a)??tu(a,e)))??R(`quote.missing`)})]})}
function ou({model:e,id:t}){let{data:n}=O(()=>au(e,t),`${e.session} ${t}`)
;return x(Q,{...n.value??{model:e,seq:0}})}
function su({event:e,failure:t}){let n=t&&(`file.failed.${t}`in L?t:`unavailable`)
;return x(D,{children:[x(`p`,{class:`row`,children:[x(ee,{size:`large`}),x(`span`,{class:`cut`,dir:`auto`,children:e.name||R(`file.unnamed`)}),e.bytes!==void 0&&x(`span`,{class:`soft`,children:ne(e.bytes)})]}),x(`p`,{class:`small-text ${n?`trouble`:`soft`}`,children:R(n?`file.failed.${n}`:`file.pending`)})]})}
function cu({model:e,seq:t,name:n}){let r=C(``)
,i=C(!1)
,a=w(null)
,o=n=>e.files?.link(t,n).then(e=>r.value=e.playable?`${e.url}${n?`#${Date.now()}`:``}`:``,()=>r.value=``)
;return k(()=>void o(!1),[t]),i.value?x(`p`,{class:`small-text soft`,children:R(`file.unplayable`)}):r.value?x(`audio`,{controls:!0,preload:`metadata`,src:r.value,"aria-label":n,onError:({currentTarget:e})=>{i.value=a.current!==null,a.current={time:e.currentTime,wasPlaying:!e.paused},i.value||o(!0)
},onLoadedData:({currentTarget:e})=>{let t=a.current
;a.current=null,t&&(e.currentTime=t.time),t?.wasPlaying&&e.play().catch(()=>{})
}}):null}
var lu=e=>ri(e)!==e.text
,uu=e=>e.type===`message`&&e.new_text?[...e.text].slice(0,e.new_text.start).join(``):``
;function du(e){if(e.kind!==`message`||e.event.type!==`message`)return e;let{new_text:t,...n}=e.event
;return{...e,event:n}}
function ed({isUnfolded:e}){return x(S,{bare:!0,small:!0,class:`quote-toggle`,"aria-expanded":e.value,onClick:()=>e.value=!e.value,children:R(e.value?`email.fold`:`email.unfold`)})}
var td={sending:b,retrying:b,sent:d,delivered:h,read:h,skipped:er,failed:le}
;function nd({delivery:e,lacksReceipts:t,hasSendDelay:n,onResend:r,onCancel:i}){let{status:o,reached:s,reason:c,code:l,duplicated:u,fallback:d,isBlocked:f}=e
,p=td[o]
,m=o===`sent`&&t
,h=o===`failed`
,g=c&&`reason.${c}`in L?R(`reason.${c}`):``
;return x(D,{children:[d&&x(`span`,{children:R(`status.fallback`)}),u&&s&&x(`span`,{children:[x(a,{size:`small`}),` `,R(`status.duplicated`)]}),h&&s&&s!==`sent`&&x(`span`,{children:R(`status.${s}`)}),x(`span`,{class:`delivery ${o}`,title:m?R(`status.final`):l&&R(`status.code`,{code:l}),children:[x(p,{size:`small`}),` `,R(`status.${o}`),g&&`${o===`retrying`?`.`:`:`} ${g}`,m&&x(`span`,{class:`unseen`,children:[`. `,R(`status.final`)]})]}),h&&r&&x(S,{small:!0,onClick:r,children:R(`status.resend`)}),(o===`retrying`||f||n&&o===`sending`)&&i&&x(S,{small:!0,onClick:i,children:R(`status.cancel`)})]})}
var rd=st({})
;function id(e){let{row:t,model:n}=e
,r=et(rd)
,i=C(!1)
;if(t.kind===`line`&&t.folded)return x(ad,{...e,rows:t.folded});let a=t.kind===`line`&&(t.event.type===`attachment_pending`||t.event.type===`message_deleted`)
;if(!(`event`in t)||t.kind===`line`&&!a&&!(r.onRedact&&lc(t.event,T())))return x(cr,{...e});let{event:o}=t
,{amendments:s,deliveries:c,channel:l}=Y(n).value
,u=o.type===`message_deleted`
,d=!u&&s.get(o.seq)||{}
,f=c.get(o.seq)
,p=n.party(o.by)?.role===`customer`&&!(`external`in o&&o.external)
,m=t.kind===`file`?t.event:d.file
,h=l!==``&&o.audience===`all`
,g=`cc`in o?o.cc:void 0
,_=o.type===`message`&&lu(o)
,v=[`entry`,p?`inbound`:`outbound`,h&&`on-channel`,d.isRetracted&&`retracted`]
;return x(`div`,{class:v.filter(Boolean).join(` `),"data-status":f?.status,children:[`reply_to`in o&&o.reply_to!==void 0&&x(Q,{model:n,seq:o.reply_to}),`reply_to_id`in o&&o.reply_to_id&&x(ou,{model:n,id:o.reply_to_id}),x(`div`,{class:`entry-row`,children:[m?x(od,{file:m,model:n,isGone:d.isGone===!0}):a?x(cd,{event:o,model:n,amendment:d}):x(cr,{...e,row:i.value?du(t):t}),r.onQuote&&h&&!u&&x(S,{bare:!0,small:!0,class:`entry-action`,icon:rt,iconLabel:R(`message.reply`),onClick:()=>r.onQuote?.(o.seq)}),r.canWrite&&!l&&!d.isRetracted&&o.type===`message`&&n.isMine(o.by)&&x(dd,{event:o,model:n}),r.onRedact&&x(ud,{event:o,amendment:d,isUnfolded:i.value,onRedact:r.onRedact})]}),d.caption&&x(sd,{text:d.caption}),r.Below&&p&&x(r.Below,{model:n,event:o}),x(`div`,{class:`entry-notes`,children:[x(ld,{event:o,amendment:d}),!l&&o.type===`message`&&o.email&&x(`span`,{children:R(`email.by`)}),!!g?.length&&x(`bdi`,{children:[`Cc: `,g.join(`, `)]}),_&&x(ed,{isUnfolded:i}),f&&x(nd,{delivery:f,lacksReceipts:r.lacksReceipts===!0,hasSendDelay:r.hasSendDelay===!0,onResend:r.canWrite?()=>$(n,`resend`,o.seq):void 0,onCancel:r.canWrite?()=>$(n,`retract`,o.seq):void 0})]})]})}
function ad({rows:e,...t}){return x(`details`,{class:`events`,children:[x(`summary`,{children:dn(`event.folded`,{count:e.length})}),e.map(e=>x(id,{...t,row:e},e.key))]})}
function $(e,t,n){if(!(e instanceof g))return;let r=e.thread.outbox.find(({frame:e})=>e.op===t&&e.seq===n)
;r&&r.state!==`refused`||(r&&e.withdraw(r),e.thread.post({op:t,seq:n}))
}
function od({file:e,model:t,isGone:n}){return x(dr,{event:e,model:t,isGone:n,isStaff:!0,author:X(e,t),whisper:ti(e,t),children:!n&&e.mime.startsWith(`audio/`)&&x(cu,{model:t,seq:e.seq,name:e.name})})}
function sd({text:e}){return x(`div`,{class:`entry-row`,children:x(`div`,{class:`message theirs customer`,children:x(`div`,{class:`what`,children:x(`p`,{class:`text`,dir:`auto`,children:x(ni,{text:e})})})})})}
function cd({event:e,model:t,amendment:n}){return x(`div`,{class:`message placeholder last theirs ${t.party(e.by)?.role??`system`}`,"data-seq":e.seq,children:[x(`div`,{class:`what`,children:e.type===`attachment_pending`?x(D,{children:[x(`p`,{class:`author`,children:X(e,t)}),x(su,{event:e,failure:n.failure})]}):x(`p`,{class:`text soft`,children:R(`message.unsent`)})}),x(`span`,{class:`at`,children:x(`time`,{dateTime:e.at,title:s(e.at),children:r(e.at)})})]})}
function ld({event:e,amendment:{reactions:t,isEdited:n,isRetracted:r}}){return x(D,{children:[[...t??[]].map(([e,t])=>x(`span`,{class:`reaction`,children:[x(`span`,{class:`unseen`,children:[R(`message.reaction`),` `]}),t]},e)),n&&x(`span`,{children:R(`message.edited`)}),r&&x(`span`,{children:R(`message.retracted`)}),e.type===`message`&&e.template&&x(`span`,{children:R(`message.template`,{name:A(e.template.key)})})]})}
function ud({event:e,amendment:t,isUnfolded:n,onRedact:r}){let i=lc(e,T(),t)
;return i?x(S,{bare:!0,small:!0,class:`entry-action`,icon:on,iconLabel:R(`message.redact`),onMouseDown:e=>e.preventDefault(),onClick:({currentTarget:t})=>r({...i,selected:oc(t.closest(`.entry`),n?``:uu(e))})}):null}
function dd({event:e,model:t}){let n=C(!1)
,r=C(0)
,i=de(Y(t).peek().service)?.retract_within_s??0
,a=Date.parse(e.at)+i*1e3
,o=i>0&&r.value!==a?a-it.now():0
;return k(()=>{let e=o>0?setTimeout(()=>r.value=a,o):void 0
;return()=>clearTimeout(e)},[a]),o<=0?null:x(S,{bare:!n.value,small:!0,class:`entry-action`,onClick:()=>{n.value&&$(t,`retract`,e.seq),n.value=!n.value
},onBlur:()=>n.value=!1,children:R(n.value?`message.retractSure`:`message.retract`)})}
var ef=[`data`,`identified`,`queued`,`joined`,`left`,`away`,`back`,`assigned`,`transferred`,`inbox_changed`,`parked`,`unparked`,`reply_deadline_missed`,`concluded`,`disposition`,`stopped`]
,tf=e=>e?.kind===`line`&&ef.includes(e.event.type)
;function nf(e){let t=[]
;for(let n
 of e){let r=t.at(-1)
;tf(r)&&tf(n)&&n!==e.at(-1)?t[t.length-1]={...r,folded:[...r.folded??[r],n]}:t.push(n)
}return t}
function rf({model:e,describe:t=ur,canWrite:n,onQuote:r,Below:i,...a}){let{session:o}=e
,{channel:s}=Y(e).value
,c=v(()=>f(()=>Y(e).value.events),[e])
,l=tt((e,n)=>{let r=tu(e,n)
;return r===void 0?t(e,n):r},[t])
,{data:u}=O(async()=>s?K(o):null,`${o} ${s}`)
,d=u.value?.capabilities!=null&&!u.value.receipts
,p=u.value?.kind===`email`
,m=C(null)
,h=ac(e)?t=>m.value={model:e,message:t}:void 0
;return x(rd.Provider,{value:{canWrite:n,onQuote:r,Below:i,lacksReceipts:d,hasSendDelay:p,onRedact:h},children:[x(sr,{...a,model:e,events:c,Row:id,fold:nf,describe:l,author:X,whisper:(e,t)=>ti(e.event,t),original:lr}),m.value&&x(cc,{...m.value,onClose:()=>m.value=null})]})}
function af({frame:e}){return e.template?R(`message.template`,{name:A(e.template)}):e.op===`resend`?R(`status.resend`):e.op===`retract`?R(`message.retract`):void 0}
var of=`system.sample`
,sf=an(!1)
,cf=e=>e.some(e=>e.type===`created`&&of in e.data||e.type===`data`&&of in e.set)
,lf=20
,uf=5
,df=3
,ep=200
;function tp(e){let t=e.flatMap(e=>e.type===`joined`&&e.party.role===`customer`?[e.party]:[])
,n=il(e).events.filter(e=>M(e)&&t.some(({party:t})=>t===e.by)).find(e=>!(`answer`in e&&e.answer))
,r=e.map(e=>e.type===`created`?e.data:e.type===`data`?e.set:void 0).find(e=>e?.[`customer.subject`])?.[`customer.subject`]??``
,i=((n&&M(n))??``).slice(0,ep)
;return{nick:t[0]?.nick??``,subject:r,text:i,isSample:cf(e)}}
async function np(e,t){let n=[]
;for(let r=0
,i=0
;r<uf&&t();r+=1){let t=await _(`GET /v1/sessions/{session}/events`,{path:{session:e},query:{from:i,limit:lf,wait:0}})
;if(n.push(...t.events),!t.more||tp(n).text)break;i=t.next
}return tp(n)}
var rp=[]
;function ip(e,t){let n=(rp.length<df?Promise.resolve():rp.shift()??Promise.resolve()).then(()=>nn(()=>np(e,t))).catch(()=>null)
;return rp.push(n),n}
export{oo as A,di as B,ns as C,co as D,uo as E,ra as F,oi as H,ta as I,R as L,H as M,V as N,ro as O,B as P,N as R,as as S,es as T,ai as U,si as V,ls as _,rf as a,cs as b,Y as c,rl as d,nl as f,ds as g,ec as h,sf as i,ao as j,io as k,G as l,ic as m,tp as n,af as o,dc as p,cf as r,Q as s,ip as t,K as u,us as v,ts as w,W as x,ss as y,F as z};