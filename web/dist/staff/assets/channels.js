const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./contact-NewMessage.js`,`./shared.js`,`./shared.css`,`./talk.js`,`./talk.css`]))=>i.map(i=>d[i])
;import{$n as e,Ar as t,Ct as n,Er as r,Gt as i,I as a,Ir as o,J as s,Jn as c,Kt as l,Ln as u,Lr as d,M as f,Mr as p,Mt as m,Nn as h,Nr as g,O as _,Or as v,Pn as y,Pr as ee,Qt as b,Sn as te,Sr as x,St as S,Un as ne,Ut as re,W as ie,Wt as ae,X as oe,Yn as se,Z as C,_n as ce,_r as le,bt as ue,cr as w,dr as de,fn as T,gr as et,gt as tt,hn as nt,j as rt,jr as it,jt as at,kn as E,kr as ot,ln as D,lr as st,lt as O,mn as ct,mt as lt,nr as ut,nt as dt,on as en,or as tn,pn as k,pr as nn,q as rn,qn as an,rt as A,sn as on,ut as j,vr as M,vt as sn,wt as cn,yt as ln,zr as un,zt as dn}from"./shared.js";import{A as er,D as tr,N as nr,S as rr,T as ir,c as ar,d as or,f as sr,g as cr,h as lr,k as ur,l as dr,m as ei,o as ti,p as ni,x as N}from"./talk.js";var ri=new Map([[`whatsapp`,re],[`twilio`,b],[`smpp`,b],[`sms`,b],[`email`,dn],[`telegram`,ae],[`instagram`,sn]])
,ii=e=>ri.get(e)??tt
;function ai({channel:e,...t}){let n=e?ii(k(e)?.kind??e):on
;return D(n,{...t})}
function oi({channel:e,bare:t}){if(!e)return null;let n=ct(e)
;return D(`span`,{class:`channel-badge`,title:n,children:[!t&&D(ai,{channel:e,size:`small`}),D(`span`,{class:`cut`,dir:`auto`,children:n})]})}
var P=`customer.subject`
,F=`system.cc`
,si=`staff.email_cc`
,ci=`system.written_to`
,I=(e=``)=>e.split(/[\s,;<>"]+/).filter(t=>e.includes(`<`)?t.includes(`@`):t)
,L=e=>/^[^@<>()[\]:"*\\]+@[\p{L}\p{N}-]+(\.[\p{L}\p{N}-]+)+$/u.test(e)
,li=e=>e.startsWith(`unverified:`)
,ui=e=>e.replace(/^(unverified:)?(service=.*:)?/,``)
,R={"status.sending":`Sending`,"status.retrying":`Not sent yet, retrying`,"status.sent":`Sent`,"status.delivered":`Delivered`,"status.read":`Read`,"status.skipped":`Not sent`,"status.failed":`Failed`,"status.duplicated":`Possibly sent twice`,"status.fallback":`Simplified for this channel`,"status.final":`This channel does not report delivery or reading, so Sent is the final status.`,"status.code":`Provider code: {code}`,"status.resend":`Resend`,"status.cancel":`Cancel sending`,"reason.unavailable":`The provider is unavailable.`,"reason.rate_limited":`The provider's rate limit was reached.`,"reason.credentials":`The provider rejected our account. Tell an administrator.`,"reason.timeout":`The provider did not confirm the message, but it may have arrived.`,"reason.reply_window_closed":`The reply window was closed.`,"reason.quota_exceeded":`No messages were left until the customer writes again.`,"reason.opted_out":`The customer has opted out.`,"reason.unreachable":`The customer cannot be reached at this address.`,"reason.unsupported":`The channel cannot carry this content.`,"reason.template":`The provider rejected the template or its values.`,"reason.rejected":`The provider rejected the message.`,"reason.expired":`It could not be sent in time.`,"reason.unconfigured":`The channel is no longer configured.`,"reason.automatic_limit":`Automatic messages to this address are paused to prevent a loop.`,"reason.cancelled":`It was canceled or no longer needed.`,"message.edited":`Edited`,"message.unsent":`The customer unsent this message`,"message.retracted":`Retracted`,"message.retract":`Retract`,"message.retractSure":`Retract this message?`,"message.redact":`Redact`,"redact.title":`Redact a message`,"redact.titleField":`Redact a text`,"redact.wholeField":`Redact whole text`,"redact.data":`Redact customer data`,"redact.select":`Select the text to remove, or select nothing to remove all of it`,"redact.result":`Result`,"redact.selection":`Redact selection`,"redact.whole":`Redact whole message`,"redact.versions":`The message was edited. Its earlier versions are redacted completely.`,"redact.warning":`This cannot be undone. Copies that were already sent to other systems stay there.`,"message.reply":`Reply with a quote`,"message.reaction":`Reaction:`,"message.template":`Template: {name}`,"message.fromApp":`Sent from the {app} app`,"message.fromOtherApp":`Sent from another app`,"quote.label":`In reply to`,"quote.missing":`An earlier message`,"quote.drop":`Remove the quote`,"file.unnamed":`File`,"file.pending":`Receiving the file`,"file.failed.unavailable":`The file could not be downloaded. Ask the customer to send it again.`,"file.failed.too_large":`The file is too large and was not stored.`,"file.failed.type":`Files of this type are not accepted.`,"file.failed.infected":`The virus scanner rejected the file.`,"file.failed.not_allowed":`This conversation accepts no more files.`,"file.unplayable":`This browser cannot play the recording. Download it to listen.`,"event.optedOut":`The customer opted out of messages on this channel`,"event.optedIn":`The customer accepts messages again`,"event.entry":`The customer came from: {entry}`,"event.emailed":`Unread messages were emailed to the customer`,"event.emailDelayed":`The email to the customer is delayed and will be retried`,"event.emailBounced":`The mail server rejected the customer's email address`,"event.emailFailed":`Unread messages could not be emailed to the customer`,"window.days":`{count} days left to reply`,"window.hours":`{count} h left to reply`,"window.minutes":`{count} min left to reply`,"window.quota":`{left} of {limit} messages left`,"closed.window":`The reply window is closed.`,"closed.quota":`No messages are left.`,"closed.optedOut":`The customer has opted out. Nothing can be sent on this channel until they opt in again.`,"closed.useTemplate":`Until the customer writes, you can only send a template. Your draft is kept.`,"closed.wait":`You can reply when the customer writes again. Your draft is kept.`,"sms.segments":{one:`{count} SMS segment`,other:`{count} SMS segments`},"sms.ucs2":`{character} forces UCS-2, which has shorter segments`,"fallback.menu":`This channel shows the choices as a numbered menu:`,"fallback.cards":`This channel sends the cards one by one:`,"fallback.link":`This channel shows the link as text:`,"fallback.form":`This channel has no forms, and sends only the text:`,"fallback.markup":`WhatsApp receives the formatting in its own notation:`,"fallback.plain":`This channel has no formatting, and sends:`,"fallback.file":`This channel sends the file as a link.`,"template.open":`Template`,"template.choose":`Choose a template`,"template.title":`Send a template`,"template.value":`Value {number}`,"template.preview":`Preview`,"template.send":`Send template`,"new.title":`New message`,"new.channel":`Channel`,"new.phone":`Phone number`,"email.to":`To: {address}`,"email.subject":`Subject: {subject}`,"email.cc":`Cc recipients will not get your reply: {addresses}`,"email.unverified":`Unverified sender: someone else may have used this address.`,"email.hint":`Write an email. Alt+Enter sends it.`,"email.by":`By email`,"email.unfold":`Show quoted text`,"email.fold":`Hide quoted text`,"email.writtenTo":`Sent to {address}`,"email.addCc":`Add an address`,"email.add":`Add {address}`,"email.remove":`Remove {address}`,"email.badCc":`Cc takes up to ten addresses, such as ann@example.com.`,"email.forward":`Forward by email`,"email.forwarded":`Forwarded by email`,"email.source":`Original conversation`,"email.copy":`Latest forward`,"redact.forwarded":`Messages were forwarded. Redact the copies separately.`,"new.to":`To`,"new.subject":`Subject`,"new.include":`Messages and files to include`,"new.openSubject":`This person already has an open conversation with this subject.`,"new.badAddress":`Enter one recipient's address, such as ann@example.com.`,"new.badSelection":`Select 1 to 100 messages or files.`,"new.address":`Address`,"new.name":`Customer's name`,"new.optional":`optional`,"new.kind":`Send`,"new.text":`Text`,"new.message":`Message`,"new.needsWindow":`This channel accepts text only if the customer has written recently.`,"new.send":`Send`,"new.open":`This customer already has an open conversation on this channel.`,"new.blocked":`This customer is blocked. Unblock them first.`,"block.open":`Block`,"block.title":`Block {name}?`,"block.channel":`This ends the conversation. New messages from this address are dropped until the block expires.`,"block.web":`This ends the conversation. New chats of this contact close at once until the block expires.`,"block.for":`Duration`,"block.days":{one:`{count} day`,other:`{count} days`},"block.until":`Blocked until {time}`,"block.lift":`Unblock`}
,z=le(R,{de:()=>et(()=>import(`./channels-de.js`),[],import.meta.url)})
,di=10
;function ea({outbox:e},t){return I(e.value.flatMap(({frame:e,state:t})=>e.op===`data`&&t!==`refused`?e.set?.[`staff.email_cc`]??[]:[]).at(-1)??t[`staff.email_cc`]).filter(L)}
function ta({model:e,data:t}){let r=ea(e,t)
,a=[...r,...I(t[ci])]
,o=I(t[F]).filter(e=>L(e)&&!a.includes(e))
,s=t=>e.thread.post({op:`data`,set:{[si]:t.join(`, `)}})
,c=e=>{let t=[...new Set([...r,...I(e.value)])]
;if(t.length>di||!t.every(L))return e.setCustomValidity(z(`email.badCc`));t.length>r.length&&s(t),e.value=``
}
;return D(`fieldset`,{class:`email-cc`,"aria-label":`Cc`,children:[`Cc:`,r.map(e=>D(`span`,{class:`chip`,children:[D(`bdi`,{class:`cut`,children:e}),D(O,{bare:!0,small:!0,icon:n,iconLabel:z(`email.remove`,{address:e}),onClick:()=>s(r.filter(t=>t!==e))})]},e)),o.slice(0,di-r.length).map(e=>D(O,{bare:!0,small:!0,icon:i,onClick:()=>s([...r,e]),children:D(`span`,{class:`cut`,children:z(`email.add`,{address:e})})},e)),D(`input`,{inputMode:`email`,autocomplete:`off`,"aria-label":z(`email.addCc`),placeholder:z(`email.addCc`),onInput:({currentTarget:e})=>e.setCustomValidity(``),onBlur:({currentTarget:e})=>c(e),onKeyDown:e=>{e.key!==`Enter`||e.isComposing||(e.preventDefault(),c(e.currentTarget),e.currentTarget.reportValidity())
}})]})}
function na({model:e,channel:t,data:n}){let r=t?.kind===`email`?t.address:``
,[i,o]=[n[P],n[F]]
,{value:s}=e.events
,c=s[0]?.by_staff&&!s.some(e=>e.type===`message`&&e.email)
,l=t?.forwarded_from??n[`system.continues`]
;return D(`div`,{class:`channel-status email-header`,children:[r&&D(`span`,{class:`cut`,children:z(`email.to`,{address:M(ui(r))})}),r&&i&&D(`span`,{class:`cut`,title:i,children:z(`email.subject`,{subject:(c&&t?.cc?``:`Re: `)+M(i)})}),l&&D(`a`,{href:a({open:l}),children:z(`email.source`)}),n[`system.forwarded_to`]&&D(`a`,{href:a({open:n[`system.forwarded_to`]}),children:z(`email.copy`)}),li(r)&&D(`span`,{class:`caution`,children:z(`email.unverified`)}),t?.cc&&D(ta,{model:e,data:n}),o&&!t?.cc&&D(`span`,{class:`caution cut`,title:o,children:z(`email.cc`,{addresses:M(o)})})]})}
var B=e=>e.filter(e=>e?.trim()).join(`
`)
;function V(e,t,n){let r=t?.items[0]
;if(!t||!r)return null;switch(t.type){case`quick_replies`:case`list`:case`time`:return ra(t,n)?null:{kind:`menu`,text:B([nr(e,t),aa(t.items)])};case`cards`:return ia(t,n)?null:{kind:`cards`,text:oa(nr(e,t),t)};case`link`:return n.link&&r.url?null:sa(e,r);case`media`:return r.file||ca(r.url)&&n.files.length>0?null:sa(e,r);case`form`:return n.forms?null:{kind:`form`,text:e}}}
function ra({type:e,items:t,multiple:n},r){let i=e=>e!==null&&t.length>=e.min_items&&t.length<=e.max_items&&(e.multiple||!n)
;return i(r.quick_replies)||i(r.list)||e===`time`&&i(r.time)}
function ia({items:e},{cards:t}){return!t||e.length<t.min_cards||e.length>t.max_cards?!1:e.every(({actions:e=[]})=>e.length<=t.max_actions)}
function aa(e,t=1){return B(e.flatMap(({title:n,text:r,section:i},a)=>[i===e[a-1]?.section?void 0:i,`${t+a}. ${n}${r?` - ${r}`:``}`]))}
function oa(e,{items:t}){let n=1
;return[e,...t.map(({title:e,text:t,image:r,actions:i=[]})=>{let a=i.filter(({url:e})=>!e)
,o=i.filter(({url:e})=>e).map(e=>`${e.title}: ${e.url}`)
;return n+=a.length,B([e,t,r,...o,aa(a,n-a.length)])})].filter(Boolean).join(`

`)}
function sa(e,{title:t,text:n,url:r}){return{kind:`link`,text:B([e,...[t,n,r].filter(t=>t&&!e.includes(t))])}}
var ca=(e=``)=>/^[^?#]*\.(jpe?g|png)([?#]|$)/i.test(e)
;function la(e,t){if(!e)return null;let{window:n,quota:r,opted_out:i}=e
;return i?`optedOut`:n?!n.closes_at||Date.parse(n.closes_at)<=t?`window`:r?.left===0?`quota`:n.open?null:`window`:null}
function H(e,t){return t===`open`?e:(er(),ur(e,t===`whatsapp`?`whatsapp`:`plain`))}
var ua=/[\n\r -Z_a-z£¥èéùìòÇØøÅåΔΦΓΛΩΠΨΣΘΞÆæßÉ¤¡ÄÖÑÜ§¿äöñüà]/
,da=/[\f^{}\\[~\]|€]/
,eo=e=>Intl.Segmenter?Array.from(new Intl.Segmenter().segment(e),({segment:e})=>e):[...e]
;function to(e){let t=e.normalize(`NFC`)
,n=[...t].find(e=>!ua.test(e)&&!da.test(e))
,[r,i]=n?[70,67]:[160,153]
,a=e=>e.length+(n?0:[...e].filter(e=>da.test(e)).length)
;if(a(t)<=r)return{segments:1,forcesUcs2:n};let[o,s]=[1,0]
;for(let e
 of eo(t).flatMap(e=>a(e)>i?[...e]:[e]))s+a(e)>i&&([o,s]=[o+1,0]),s+=a(e);
return{segments:o,forcesUcs2:n}}
var U=e=>e===`twilio`||e===`smpp`
;function no({obstacle:e,onTemplate:t}){let n=e===`optedOut`
;return D(`div`,{class:`channel-notice`,role:`status`,children:[D(n?en:S,{}),D(`p`,{children:n?z(`closed.optedOut`):D(d,{children:[D(`b`,{children:z(`closed.${e}`)}),` `,z(t?`closed.useTemplate`:`closed.wait`)]})}),!n&&t&&D(O,{small:!0,onClick:t,children:z(`template.choose`)})]})}
function ro({channel:e,text:t,content:n}){let{window:r,quota:i,kind:a,capabilities:o}=e
,s=H(t,a)
,c=r?.closes_at
,l=c&&function(e,t){let n=Math.floor((Date.parse(e)-t)/6e4)
;return n>=2880?{unit:`days`,count:Math.floor(n/1440)}:n>=60?{unit:`hours`,count:Math.floor(n/60)}:{unit:`minutes`,count:Math.max(1,n)}}(c,ie.value)
;return D(`p`,{class:`channel-status`,children:[c&&l&&D(`span`,{class:l.unit===`minutes`?`running-out`:``,title:w(c),children:z(`window.${l.unit}`,{count:l.count})}),i&&D(`span`,{class:i.left<=1?`running-out`:``,children:z(`window.quota`,i)}),U(a)&&D(io,{text:(o&&V(s,n,o)?.text)??s})]})}
function io({text:e}){if(!e.trim())return null;let{segments:t,forcesUcs2:n}=to(e.trim())
;return D(d,{children:[D(`span`,{children:z(`sms.segments`,{count:t})}),n&&D(`span`,{children:z(`sms.ucs2`,{character:M(function(e){let t=`U+${(e.codePointAt(0)??0).toString(16).toUpperCase().padStart(4,`0`)}`
;return/[\p{C}\p{Z}\p{M}]/u.test(e)?t:`${e} (${t})`}(n))})})]})}
function ao({channel:e,text:t,content:n,hasFile:r}){let{capabilities:i,kind:a}=e
,o=H(t,a)
,s=o===t?null:{kind:a===`whatsapp`?`markup`:`plain`,text:o}
,c=(i&&V(o,n,i))??s
;return D(d,{children:[c&&D(`figure`,{class:`channel-preview`,children:[D(`figcaption`,{children:z(`fallback.${c.kind}`)}),D(`p`,{dir:`auto`,tabIndex:0,children:c.text})]}),r&&i?.files.length===0&&D(`p`,{class:`channel-status`,children:z(`fallback.file`)})]})}
var oo=/\{\{\s*(\d+)\s*\}\}/g
,so=e=>Math.max(0,...Array.from(e.matchAll(oo),([,e])=>Number(e)))
,co=(e,t)=>e.replace(oo,(e,n)=>t[Number(n)-1]?.trim().replace(/\s+/g,` `)||e)
;function lo(e,t){let n=e.split(/\{\{\s*nick\s*\}\}/)
;return n.some(e=>/\{[{%]/.test(e))?``:n.join(t)}
var uo=e=>({template:String(e.get(`template`)),values:e.getAll(`value`).map(String)})
;function es({templates:t}){let n=x(``)
,r=x({})
,i=t.find(e=>e.key===n.value)??t[0]
;if(!i)return null;let a=e=>`${i.key} ${e}`
,o=i.values.map((e,t)=>r.value[a(t)]??e)
;return D(d,{children:[D(j,{name:`template`,label:z(`template.open`),value:i.key,choices:t.map(t=>({value:t.key,label:`${e(t.key)} (${st(t.language.replace(`_`,`-`))})`})),onChange:({currentTarget:e})=>n.value=e.value}),o.map((e,t)=>D(j,{name:`value`,label:z(`template.value`,{number:t+1}),value:e,required:!0,autocomplete:`off`,onInput:({currentTarget:e})=>r.value={...r.value,[a(t)]:e.value}},a(t))),D(`figure`,{class:`channel-preview`,children:[D(`figcaption`,{children:z(`template.preview`)}),D(`p`,{dir:`auto`,children:co(i.text,o)})]})]})}
function ts({templates:e,onSend:t,onClose:n}){return D(A,{title:z(`template.title`),action:z(`template.send`),onSubmit:e=>{t(uo(e)),n()
},onClose:n,children:D(es,{templates:e})})}
var ns=[1,7,30,90,365]
,rs=7
;function is({session:e,name:t,isOnChannel:n,revision:r}){let i={session:e}
,a=C(()=>E(`GET /v1/sessions/{session}/block`,{path:i}),e,r)
,o=x(!1)
,{busy:s,error:c,run:l}=oe()
,f=e=>l(async()=>{let t=await e()
;a.cancel(),a.data.value=t,o.value=!1
})
,p=e=>()=>{c.value=``,o.value=e
}
,m=e=>f(()=>u(`PUT /v1/sessions/{session}/block`,{path:i,body:{for:`${e.get(`days`)}d`}}))
,h=()=>f(()=>u(`DELETE /v1/sessions/{session}/block`,{path:i}))
;if(!a.data.value)return null;let{until:g}=a.data.value
;return D(d,{children:[D(`div`,{class:g?`block-control blocked`:`block-control`,children:[g&&D(`span`,{class:`grow`,title:w(g),children:z(`block.until`,{time:tn(g)})}),D(O,{small:!0,...g?{}:{bare:!0,icon:lt},onClick:g?h:p(!0),children:z(g?`block.lift`:`block.open`)})]}),o.value?D(A,{title:z(`block.title`,{name:M(t)}),action:z(`block.open`),disabled:s.value,error:c.value,onSubmit:m,onClose:p(!1),children:[D(`p`,{children:z(n?`block.channel`:`block.web`)}),D(as,{})]}):D(dt,{text:c.value})]})}
function as(){let e=x(String(rs))
;return D(j,{name:`days`,label:z(`block.for`),value:e.value,choices:ns.map(e=>({value:String(e),label:z(`block.days`,{count:e})})),onChange:({currentTarget:t})=>e.value=t.value})}
var W=({channel:e},{identifiers:t})=>t.find(({kind:t,scope:n})=>t===`channel`&&n===e)?.value
,os=({kind:e,can_start:t})=>e===`email`&&t
,ss=(e=[],t)=>e.filter(e=>t.forward?os(e):e.can_start||W(e,t))
;function cs(e,t){let n=t.identifiers.filter(({kind:t})=>t===(e.kind===`email`?`email`:`phone`))
;return W(e,t)??(n.find(({verified:e})=>e)??n[0])?.value??``}
var G=({kind:e})=>e===`whatsapp`||U(e)
,ls=(e,t)=>e.find(({channel:e})=>e===t.channel)??e.find(e=>G(e)&&cs(e,t))??e.find(e=>W(e,t))??e.find(G)??e[0]
;function us({recipient:e,onOpen:t}){return!ce()||ss(nt.value?.channels,e).length===0?null:D(O,{small:!0,icon:tt,onClick:()=>t(e),children:z(`new.title`)})}
var ds=rn(async()=>(await et(async()=>{let{NewMessageDialog:e}=await import(`./contact-NewMessage.js`)
;return{NewMessageDialog:e}},__vite__mapDeps([0,1,2,3,4]),import.meta.url)).NewMessageDialog)
;function ec(e,{from:t,to:n}){if(t>=n)return[];let r=(e.codePointAt(t-1)??0)>65535
;return[{start:[...e.slice(0,t)].length-Number(r),end:[...e.slice(0,n)].length}]}
function tc(e,t){if(!t?.text)return{from:0,to:0};let{before:n,text:r}=t
,i=nc(n+r,r).length-1
,a=nc(e,r)[i]
;return a===void 0?{from:0,to:0}:{from:a,to:a+r.length}}
function nc(e,t){let n=[]
;for(let r=e.indexOf(t)
;r>=0;r=e.indexOf(t,r+1))n.push(r);
return n}
var rc=v(0)
,ic=e=>e instanceof rt&&ce()&&(y.value||h.value)
;function ac(e,t=``){let n=getSelection()
;if(!n?.rangeCount)return null;let r=n.getRangeAt(0)
,i=[...e?.querySelectorAll(`.message .text`)??[]].find(e=>e.contains(r.commonAncestorContainer))
;if(!i)return null;let a=new Range
;return a.setStart(i,0),a.setEnd(r.startContainer,r.startOffset),{before:t+a.toString(),text:r.toString()}}
async function oc(e,{versions:t,field:n},r){let i=n?{field:n}:{}
;for(let n
 of t){let a=n===t.at(-1)?r:[]
,o={session:e.session,seq:n}
;await E(`POST /v1/sessions/{session}/messages/{seq}/redact`,{path:o,body:a.length?{...i,ranges:a}:i}),e.showRedaction({...i,of:n,ranges:a}),rc.value+=1
}}
function sc({model:e,message:t,onClose:n}){let{versions:r,text:i,selected:a}=t
,o=ee()
,s=p(null)
,c=x(tc(i,a))
,{busy:l,error:u,run:d}=oe()
,f=i.replaceAll(`\r`,` `)
;g(()=>{s.current?.focus(),s.current?.setSelectionRange(c.peek().from,c.peek().to)
},[]);
let m=({currentTarget:e})=>{c.value={from:e.selectionStart,to:e.selectionEnd}
}
,h=e.events.value.some(e=>e.type===`data`&&e.set[`system.forwarded_to`])
,_=ec(i,c.value)
;return D(A,{title:z(t.field?`redact.titleField`:`redact.title`),action:z(_.length?`redact.selection`:t.field?`redact.wholeField`:`redact.whole`),disabled:l.value,error:u.value,onSubmit:()=>void d(()=>oc(e,t,_).then(n)),onClose:n,children:[D(`div`,{class:`labelled`,children:[D(`label`,{class:`label`,for:o,children:z(`redact.select`)}),D(`textarea`,{id:o,ref:s,class:`field`,rows:4,dir:`auto`,inputMode:`none`,spellcheck:!1,"aria-readonly":`true`,value:f,onBeforeInput:e=>e.preventDefault(),onInput:({currentTarget:e})=>e.value=f,onSelect:m,onKeyUp:m,onClick:m})]}),D(`div`,{class:`labelled`,children:[D(`span`,{class:`label`,children:z(`redact.result`)}),D(`p`,{class:`redacted-preview`,dir:`auto`,children:se(i,_)})]}),r.length>1&&!t.field&&D(`p`,{children:z(`redact.versions`)}),h&&D(`p`,{children:z(`redact.forwarded`)}),D(`p`,{class:`soft`,children:z(`redact.warning`)})]})}
function cc(e,t,{edits:n=[],caption:r,file:i}={}){let a=(t,n)=>n?{versions:[e.seq],text:n,field:t}:null
;return e.type===`message`||e.type===`note`?{versions:[e.seq,...n],text:e.text}:r?{versions:n,text:r}:t?e.type===`consult_requested`?a(`note`,e.note):e.type===`attachment_pending`?i?{versions:[...e.name?[e.seq]:[],i.seq],text:i.name,field:`name`}:a(`name`,e.name):e.type===`notice`?e.kind===`url`?a(`url`,e.url):e.kind===`file`?a(`name`,e.name):null:null:null}
function lc(e){let t=(e,t,n={})=>Object.entries(n).map(([n,r])=>({versions:[e],text:r,field:t+n}))
;return e.flatMap(e=>{let{seq:n}=e
;return e.type===`created`?[...t(n,`contact.`,e.contact),...t(n,`data.`,e.data)]:e.type===`joined`&&e.party.role===`customer`?t(n,``,{nick:e.party.nick}):e.type===`notice`&&e.kind===`nick`?t(n,``,{nick:e.nick}):`cc`in e&&e.cc?t(n,``,{cc:e.cc.join(`, `)}):e.type===`data`?t(n,`data.`,e.set):[]}).filter(({text:e})=>/[^*]/.test(e))}
function uc({model:e}){let t=x(null)
;if(!ic(e)||!T())return null;let n=lc(e.events.value)
;return D(d,{children:[n.length>0&&D(_,{label:z(`redact.data`),icon:at,children:D(`div`,{class:`redact-values`,children:n.map(e=>D(O,{bare:!0,onClick:()=>t.value=e,children:D(`span`,{class:`cut`,children:[e.field===`nick`?z(`new.name`):or(e.field.replace(/^\w+\./,``)),`:`,` `,D(`bdi`,{children:e.text})]})},`${e.versions} ${e.field}`))})}),t.value&&D(sc,{model:e,message:{...t.value,selected:null},onClose:()=>t.value=null})]})}
var K=([e])=>e?.type===`created`&&e.channel||``
,q=e=>E(`GET /v1/sessions/{session}/channel`,{path:{session:e}})
,dc=[`attachment_pending`,`reaction`,`opt_out_changed`,`resend_requested`]
,el=new WeakMap
;function tl(e){let{session:t,events:n,outbox:r}=e
,i=el.get(e)??new s(()=>q(t))
;el.set(e,i);
let a=K(n.value)
,c=n.value.findLast(e=>N(e)!==null||dc.includes(e.type))
,l=r.value.findLast(({state:e})=>e===`refused`)
,u=a!==``&&!i.data.value&&!i.problem.value
,d=p(``)
;return a&&!(u&&d.current)&&(d.current=`${c?.seq} ${l?.n}`),o(()=>(a&&i.load(),()=>i.cancel()),[i,a,d.current]),u?void 0:i.data.value}
var nl=e=>ot(()=>r(()=>la(e,ie.value)),[e]).value
;function rl(e){let t=new Map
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
}else o.type===`reaction`?r(a(o.of),{reactions:il(n.get(a(o.of)),o)}):o.type===`attachment_failed`?r(o.of,{failure:o.why}):o.type===`notice`&&o.kind===`file`&&o.attachment!==void 0?(i.set(o.seq,o.attachment),r(o.attachment,{file:o})):(o.type===`file_gone`&&r(a(o.of),{isGone:!0}),t.set(o.seq,o));
return{events:[...t.values()].sort((e,t)=>e.seq-t.seq),bySeq:t,amendments:n}}
function il(e,{by:t,emoji:n}){let r=new Map(e?.reactions)
;return n?r.set(t,n):r.delete(t),r}
var J=[void 0,`sent`,`delivered`,`read`]
,Y=(e,t)=>e&&J.indexOf(e)>J.indexOf(t)?e:t
;function al(e){let t=new Map
,n
;for(let r
 of e){if(r.type===`delivery_target_added`&&r.kind===`channel`&&(n=r),!n||(ol(r,n.party)&&t.set(r.seq,{status:`sending`,position:r.seq}),!(`target`in r&&`of`in r)||r.target!==n.target))continue;let e=t.get(r.of)
;r.type===`resend_requested`&&t.set(r.of,{status:`sending`,position:r.seq}),r.type===`delivery_recorded`&&e&&t.set(r.of,sl(e,r)),r.type===`delivery_status`&&cl(t,r)
}let r=[...t.values()].find(({status:e})=>e===`retrying`)
;for(let e
 of t.values())r&&e.status===`sending`&&e.position>r.position&&(e.isBlocked=!0);
return t}
function ol(e,t){let n=e.type===`message`||e.type===`notice`&&(e.kind===`url`||e.kind===`file`)
,r=`external`in e&&e.external||`attachment`in e&&e.attachment!==void 0
,i=typeof e.audience==`object`?e.audience.only===t:e.audience===`all`
;return n&&i&&!r&&e.by!==t}
function sl(e,t){let{outcome:n,more:r,reason:i,code:a}=t
,o={...e,duplicated:e.duplicated||t.possibly_duplicated,fallback:e.fallback||t.fallback}
,s=n===`sent`?Y(e.reached,`sent`):e.reached
;if(e.status===`failed`)return{...o,reached:s};let c=s!==void 0||o.duplicated||e.reason===`timeout`
;if(n===`skipped`&&c)return{...o,status:`skipped`,reason:`timeout`};let l={sent:r?`sending`:Y(s,`sent`),unknown:`sending`,retrying:`retrying`,failed:`failed`,skipped:`skipped`}
;return{...o,status:l[n]??e.status,reached:s,reason:i,code:a}}
function cl(e,t){let{of:n,status:r,reason:i,code:a}=t
,o=e.get(n)
;if(o){if(r===`failed`)e.set(n,{...o,status:r,reason:i,code:a});
else if(e.set(n,ll(o,r)),t.up_to)for(let[t,n]
of e)n.position<o.position&&(n.status===`sent`||n.status===`delivered`)&&e.set(t,ll(n,r))
}}
function ll(e,t){let n=Y(e.reached,t)
;return(e.status===`failed`||e.status===`skipped`?!e.reached:J.some(t=>t===e.status))?{...e,status:n,reached:n,reason:void 0,code:void 0}:{...e,reached:n}}
var ul=new WeakMap
;function X(e){let t=ul.get(e)??r(()=>{let{value:t}=e.events
,n=t[0]?.type===`created`?t[0].service:``
;return{...rl(t),channel:K(t),service:n,deliveries:al(t)}})
;return ul.set(e,t),t}
var dl=[`referral_title`,`referral_text`,`referral_ref`,`intent`,`group`,`referral_type`,`referral_id`]
;function eu(e,t){switch(e.type){case`message_deleted`:return z(`message.unsent`);case`attachment_pending`:return e.name||z(`file.unnamed`);case`data`:{let n=e.set[F]
;if(n)return`Cc: ${M(n)}`;if(e.set[`system.forwarded_to`])return z(`email.forwarded`);if(e.set[`system.written_to`])return z(`email.writtenTo`,{address:M(e.set[ci])});if(`staff.email_cc`in e.set||e.removed?.includes(`staff.email_cc`))return null;let r=e.set[P]
;if(r&&k(X(t).peek().channel)?.kind===`email`)return z(`email.subject`,{subject:M(r)});let i=dl.flatMap(t=>e.set[`system.${t}`]??[]).slice(0,2)
;return i.length>0?z(`event.entry`,{entry:i.map(M).join(` · `)}):void 0}case`opt_out_changed`:return z(e.opted_out?`event.optedOut`:`event.optedIn`);case`delivery_recorded`:{let n=t.events.peek().find(t=>t.type===`delivery_target_added`&&t.target===e.target)
;return n?.type!==`delivery_target_added`||n.kind!==`email`?null:e.outcome===`sent`?z(`event.emailed`):e.outcome===`retrying`?z(`event.emailDelayed`):e.reason===`unreachable`?z(`event.emailBounced`):e.outcome===`failed`?z(`event.emailFailed`):null}case`attachment_failed`:case`delivery_status`:case`delivery_target_added`:case`delivery_target_removed`:case`message_edited`:case`message_redacted`:case`reaction`:case`resend_requested`:case`superseded`:return null;default:e.type
}}
var tu=new Map([[`whatsapp`,`WhatsApp`],[`messenger`,`Messenger`],[`instagram`,`Instagram`],[`x`,`X`]])
;function Z(e,t){if(!(`external`in e&&e.external))return ar(e,t);let n=tu.get(k(X(t).peek().channel)?.kind)
;return n?z(`message.fromApp`,{app:n}):z(`message.fromOtherApp`)}
var nu=16
,Q=new Map
;function ru(e,t){let n=`${e} ${t}`
,r=Q.get(n)??ti(e,t).finally(()=>Q.delete(n))
;return Q.set(n,r),r}
async function iu(e,t){let n=e.files?.through||(y.peek()?``:e.session)
;for(let r=e
,i=0
;i<nu;i+=1){let[e]=r.events.peek()
,i=e?.type===`created`&&e.reopens
;if(!i)break;r=await ru(i,n).catch(e=>{if(n&&e instanceof an&&!e.retryable)return ru(i,``);throw e});
let a=r.events.peek().find(e=>e.id===t)
;if(a)return{model:r,seq:a.type===`delivery_recorded`?a.of:a.seq}}return null}
function $({model:e,seq:t}){let{bySeq:n,amendments:r}=X(e).value
,i=n.get(t)
,a=i?.type===`attachment_pending`?r.get(t)?.file??i:i
,o=e.party(i?.by)
;return D(`blockquote`,{class:`quote`,children:[D(`span`,{class:`unseen`,children:[z(`quote.label`),` `]}),o?.nick&&D(`b`,{children:ir(o)}),D(`span`,{class:`cut`,dir:`auto`,children:(a&&(N(a)??eu(a,e)))??z(`quote.missing`)})]})}
function au({model:e,id:t}){let{data:n}=C(()=>iu(e,t),`${e.session} ${t}`)
;return D($,{...n.value??{model:e,seq:0}})}
function ou({event:e,failure:t}){let n=t&&(`file.failed.${t}`in R?t:`unavailable`)
;return D(d,{children:[D(`p`,{class:`row`,children:[D(m,{size:`large`}),D(`span`,{class:`cut`,dir:`auto`,children:e.name||z(`file.unnamed`)}),e.bytes!==void 0&&D(`span`,{class:`soft`,children:nn(e.bytes)})]}),D(`p`,{class:`small-text ${n?`trouble`:`soft`}`,children:z(n?`file.failed.${n}`:`file.pending`)})]})}
function su({model:e,seq:t,name:n}){let r=x(``)
,i=x(!1)
,a=p(null)
,s=n=>e.files?.link(t,n).then(e=>r.value=e.playable?`${e.url}${n?`#${Date.now()}`:``}`:``,()=>r.value=``)
;return o(()=>void s(!1),[t]),i.value?D(`p`,{class:`small-text soft`,children:z(`file.unplayable`)}):r.value?D(`audio`,{controls:!0,preload:`metadata`,src:r.value,"aria-label":n,onError:({currentTarget:e})=>{i.value=a.current!==null,a.current={time:e.currentTime,wasPlaying:!e.paused},i.value||s(!0)
},onLoadedData:({currentTarget:e})=>{let t=a.current
;a.current=null,t&&(e.currentTime=t.time),t?.wasPlaying&&e.play().catch(()=>{})
}}):null}
var cu=e=>rr(e)!==e.text
,lu=e=>e.type===`message`&&e.new_text?[...e.text].slice(0,e.new_text.start).join(``):``
;function uu(e){if(e.kind!==`message`||e.event.type!==`message`)return e;let{new_text:t,...n}=e.event
;return{...e,event:n}}
function du({isUnfolded:e}){return D(O,{bare:!0,small:!0,class:`quote-toggle`,"aria-expanded":e.value,onClick:()=>e.value=!e.value,children:z(e.value?`email.fold`:`email.unfold`)})}
var ed={sending:S,retrying:S,sent:ln,delivered:ue,read:ue,skipped:n,failed:en}
;function td({delivery:e,lacksReceipts:t,hasSendDelay:n,onResend:r,onCancel:i}){let{status:a,reached:o,reason:s,code:c,duplicated:l,fallback:u,isBlocked:f}=e
,p=ed[a]
,m=a===`sent`&&t
,h=a===`failed`
,g=s&&`reason.${s}`in R?z(`reason.${s}`):``
;return D(d,{children:[u&&D(`span`,{children:z(`status.fallback`)}),l&&o&&D(`span`,{children:[D(cn,{size:`small`}),` `,z(`status.duplicated`)]}),h&&o&&o!==`sent`&&D(`span`,{children:z(`status.${o}`)}),D(`span`,{class:`delivery ${a}`,title:m?z(`status.final`):c&&z(`status.code`,{code:c}),children:[D(p,{size:`small`}),` `,z(`status.${a}`),g&&`${a===`retrying`?`.`:`:`} ${g}`,m&&D(`span`,{class:`unseen`,children:[`. `,z(`status.final`)]})]}),h&&r&&D(O,{small:!0,onClick:r,children:z(`status.resend`)}),(a===`retrying`||f||n&&a===`sending`)&&i&&D(O,{small:!0,onClick:i,children:z(`status.cancel`)})]})}
var nd=un({})
;function rd(e){let{row:t,model:n}=e
,r=it(nd)
,i=x(!1)
;if(t.kind===`line`&&t.folded)return D(id,{...e,rows:t.folded});let a=t.kind===`line`&&(t.event.type===`attachment_pending`||t.event.type===`message_deleted`)
;if(!(`event`in t)||t.kind===`line`&&!a&&!(r.onRedact&&cc(t.event,T())))return D(lr,{...e});let{event:o}=t
,{amendments:s,deliveries:c,channel:u}=X(n).value
,d=o.type===`message_deleted`
,f=!d&&s.get(o.seq)||{}
,p=c.get(o.seq)
,m=n.party(o.by)?.role===`customer`&&!(`external`in o&&o.external)
,h=t.kind===`file`?t.event:f.file
,g=u!==``&&o.audience===`all`
,_=`cc`in o?o.cc:void 0
,v=o.type===`message`&&cu(o)
,y=[`entry`,m?`inbound`:`outbound`,g&&`on-channel`,f.isRetracted&&`retracted`]
;return D(`div`,{class:y.filter(Boolean).join(` `),"data-status":p?.status,children:[`reply_to`in o&&o.reply_to!==void 0&&D($,{model:n,seq:o.reply_to}),`reply_to_id`in o&&o.reply_to_id&&D(au,{model:n,id:o.reply_to_id}),D(`div`,{class:`entry-row`,children:[h?D(od,{file:h,model:n,isGone:f.isGone===!0}):a?D(cd,{event:o,model:n,amendment:f}):D(lr,{...e,row:i.value?uu(t):t}),r.onQuote&&g&&!d&&D(O,{bare:!0,small:!0,class:`entry-action`,icon:l,iconLabel:z(`message.reply`),onClick:()=>r.onQuote?.(o.seq)}),r.canWrite&&!u&&!f.isRetracted&&o.type===`message`&&n.isMine(o.by)&&D(dd,{event:o,model:n}),r.onRedact&&D(ud,{event:o,amendment:f,isUnfolded:i.value,onRedact:r.onRedact})]}),f.caption&&D(sd,{text:f.caption}),r.Below&&m&&D(r.Below,{model:n,event:o}),D(`div`,{class:`entry-notes`,children:[D(ld,{event:o,amendment:f}),!u&&o.type===`message`&&o.email&&D(`span`,{children:z(`email.by`)}),!!_?.length&&D(`bdi`,{children:[`Cc: `,_.join(`, `)]}),v&&D(du,{isUnfolded:i}),p&&D(td,{delivery:p,lacksReceipts:r.lacksReceipts===!0,hasSendDelay:r.hasSendDelay===!0,onResend:r.canWrite?()=>ad(n,`resend`,o.seq):void 0,onCancel:r.canWrite?()=>ad(n,`retract`,o.seq):void 0})]})]})}
function id({rows:e,...t}){return D(`details`,{class:`events`,children:[D(`summary`,{children:ut(`event.folded`,{count:e.length})}),e.map(e=>D(rd,{...t,row:e},e.key))]})}
function ad(e,t,n){if(!(e instanceof f))return;let r=e.thread.outbox.find(({frame:e})=>e.op===t&&e.seq===n)
;r&&r.state!==`refused`||(r&&e.withdraw(r),e.thread.post({op:t,seq:n}))
}
function od({file:e,model:t,isGone:n}){return D(cr,{event:e,model:t,isGone:n,isStaff:!0,author:Z(e,t),whisper:ni(e,t),children:!n&&e.mime.startsWith(`audio/`)&&D(su,{model:t,seq:e.seq,name:e.name})})}
function sd({text:e}){return D(`div`,{class:`entry-row`,children:D(`div`,{class:`message theirs customer`,children:D(`div`,{class:`what`,children:D(`p`,{class:`text`,dir:`auto`,children:D(tr,{text:e})})})})})}
function cd({event:e,model:t,amendment:n}){return D(`div`,{class:`message placeholder last theirs ${t.party(e.by)?.role??`system`}`,"data-seq":e.seq,children:[D(`div`,{class:`what`,children:e.type===`attachment_pending`?D(d,{children:[D(`p`,{class:`author`,children:Z(e,t)}),D(ou,{event:e,failure:n.failure})]}):D(`p`,{class:`text soft`,children:z(`message.unsent`)})}),D(`span`,{class:`at`,children:D(`time`,{dateTime:e.at,title:w(e.at),children:de(e.at)})})]})}
function ld({event:t,amendment:{reactions:n,isEdited:r,isRetracted:i}}){return D(d,{children:[[...n??[]].map(([e,t])=>D(`span`,{class:`reaction`,children:[D(`span`,{class:`unseen`,children:[z(`message.reaction`),` `]}),t]},e)),r&&D(`span`,{children:z(`message.edited`)}),i&&D(`span`,{children:z(`message.retracted`)}),t.type===`message`&&t.template&&D(`span`,{children:z(`message.template`,{name:e(t.template.key)})})]})}
function ud({event:e,amendment:t,isUnfolded:n,onRedact:r}){let i=cc(e,T(),t)
;return i?D(O,{bare:!0,small:!0,class:`entry-action`,icon:at,iconLabel:z(`message.redact`),onMouseDown:e=>e.preventDefault(),onClick:({currentTarget:t})=>r({...i,selected:ac(t.closest(`.entry`),n?``:lu(e))})}):null}
function dd({event:e,model:t}){let n=x(!1)
,r=x(0)
,i=te(X(t).peek().service)?.retract_within_s??0
,a=Date.parse(e.at)+i*1e3
,s=i>0&&r.value!==a?a-ne.now():0
;return o(()=>{let e=s>0?setTimeout(()=>r.value=a,s):void 0
;return()=>clearTimeout(e)},[a]),s<=0?null:D(O,{bare:!n.value,small:!0,class:`entry-action`,onClick:()=>{n.value&&ad(t,`retract`,e.seq),n.value=!n.value
},onBlur:()=>n.value=!1,children:z(n.value?`message.retractSure`:`message.retract`)})}
var ef=[`data`,`identified`,`queued`,`joined`,`left`,`away`,`back`,`assigned`,`transferred`,`inbox_changed`,`parked`,`unparked`,`reply_deadline_missed`,`concluded`,`disposition`,`stopped`]
,tf=e=>e?.kind===`line`&&ef.includes(e.event.type)
;function nf(e){let t=[]
;for(let n
 of e){let r=t.at(-1)
;tf(r)&&tf(n)&&n!==e.at(-1)?t[t.length-1]={...r,folded:[...r.folded??[r],n]}:t.push(n)
}return t}
function rf({model:e,describe:n=dr,canWrite:i,onQuote:a,Below:o,...s}){let{session:c}=e
,{channel:l}=X(e).value
,u=ot(()=>r(()=>X(e).value.events),[e])
,d=t((e,t)=>{let r=eu(e,t)
;return r===void 0?n(e,t):r},[n])
,{data:f}=C(async()=>l?q(c):null,`${c} ${l}`)
,p=f.value?.capabilities!=null&&!f.value.receipts
,m=f.value?.kind===`email`
,h=x(null)
,g=ic(e)?t=>h.value={model:e,message:t}:void 0
;return D(nd.Provider,{value:{canWrite:i,onQuote:a,Below:o,lacksReceipts:p,hasSendDelay:m,onRedact:g},children:[D(ei,{...s,model:e,events:u,Row:rd,fold:nf,describe:d,author:Z,whisper:(e,t)=>ni(e.event,t),original:sr}),h.value&&D(sc,{...h.value,onClose:()=>h.value=null})]})}
function af({frame:t}){return t.template?z(`message.template`,{name:e(t.template)}):t.op===`resend`?z(`status.resend`):t.op===`retract`?z(`message.retract`):void 0}
var of=`system.sample`
,sf=v(!1)
,cf=e=>e.some(e=>e.type===`created`&&of in e.data||e.type===`data`&&of in e.set)
,lf=20
,uf=5
,df=3
,ep=200
;function tp(e){let t=e.flatMap(e=>e.type===`joined`&&e.party.role===`customer`?[e.party]:[])
,n=rl(e).events.filter(e=>N(e)&&t.some(({party:t})=>t===e.by)).find(e=>!(`answer`in e&&e.answer))
,r=e.map(e=>e.type===`created`?e.data:e.type===`data`?e.set:void 0).find(e=>e?.[`customer.subject`])?.[`customer.subject`]??``
,i=((n&&N(n))??``).slice(0,ep)
;return{nick:t[0]?.nick??``,subject:r,text:i,isSample:cf(e)}}
async function np(e,t){let n=[]
;for(let r=0
,i=0
;r<uf&&t();r+=1){let t=await E(`GET /v1/sessions/{session}/events`,{path:{session:e},query:{from:i,limit:lf,wait:0}})
;if(n.push(...t.events),!t.more||tp(n).text)break;i=t.next
}return tp(n)}
var rp=[]
;function ip(e,t){let n=(rp.length<df?Promise.resolve():rp.shift()??Promise.resolve()).then(()=>c(()=>np(e,t))).catch(()=>null)
;return rp.push(n),n}
export{ao as A,ui as B,ts as C,so as D,lo as E,na as F,ai as H,ea as I,z as L,U as M,H as N,no as O,V as P,P as R,is as S,uo as T,ii as U,oi as V,cs as _,rf as a,ss as b,X as c,nl as d,tl as f,us as g,ds as h,sf as i,io as j,ro as k,K as l,rc as m,tp as n,af as o,uc as p,cf as r,$ as s,ip as t,q as u,ls as v,es as w,G as x,os as y,I as z};