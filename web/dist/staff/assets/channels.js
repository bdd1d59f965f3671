const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./cards-Card.js`,`./shared.js`,`./shared.css`,`./talk.js`,`./macros.js`,`./talk.css`,`./Card.css`]))=>i.map(i=>d[i])
;import{$r as e,An as t,At as n,Br as r,Bt as i,Cn as a,En as o,Er as s,Et as c,F as l,Fr as u,Ft as d,Gr as f,Ir as p,It as m,Jt as h,K as g,Ln as _,M as v,Mn as y,Mt as b,Nn as ee,Nr as te,Pr as ne,Pt as re,Rr as ie,Rt as x,Sr as ae,Tt as S,Un as oe,Ur as se,Wr as ce,Xn as C,Yr as w,Z as le,ai as T,at as ue,br as de,er as et,fi as tt,ft as nt,gr as rt,hn as E,ii as D,ir as it,jn as at,kr as ot,li as O,ln as st,lt as ct,ni as lt,oi as ut,on as dt,pt as k,q as en,qt as tn,ri as nn,si as rn,sn as an,ti as on,tn as sn,tr as cn,ui as A,ut as ln,vt as un,wn as dn,xr as er,yt as j,zt as tr}from"./shared.js";import{A as nr,C as rr,E as ir,O as ar,P as or,S as M,a as sr,d as cr,f as lr,h as ur,j as dr,l as ei,m as ti,p as ni,r as ri,s as ii,u as ai}from"./talk.js";var oi=new Map([[`whatsapp`,dt],[`twilio`,E],[`smpp`,E],[`sms`,E],[`email`,sn],[`telegram`,an],[`instagram`,re]])
,si=e=>oi.get(e)??b
;function ci({channel:e,...t}){let n=e?si(at(e)?.kind??e):dn
;return o(n,{...t})}
function li({channel:e,bare:t}){if(!e)return null;let n=y(e)
;return o(`span`,{class:`channel-badge`,title:n,children:[!t&&o(ci,{channel:e,size:`small`}),o(`span`,{class:`cut`,dir:`auto`,children:n})]})}
var N=`customer.subject`
,P=`system.cc`
,ui=`staff.email_cc`
,di=`system.asked_by`
,F=`system.written_to`
,ea=`system.spam_suspected`
,I=(e=``)=>e.split(/[\s,;<>"]+/).filter(t=>e.includes(`<`)?t.includes(`@`):t)
,ta=e=>/^[^@<>()[\]:"*\\]+@[\p{L}\p{N}-]+(\.[\p{L}\p{N}-]+)+$/u.test(e)
,na=e=>e.startsWith(`unverified:`)
,ra=e=>e.replace(/^(unverified:)?(service=.*:)?/,``)
,L={"status.sending":`Sending`,"status.retrying":`Not sent yet, retrying`,"status.sent":`Sent`,"status.delivered":`Delivered`,"status.read":`Read`,"status.skipped":`Not sent`,"status.failed":`Failed`,"status.duplicated":`Possibly sent twice`,"status.fallback":`Simplified for this channel`,"status.final":`This channel does not report delivery or reading, so Sent is the final status.`,"status.code":`Provider code: {code}`,"status.resend":`Resend`,"status.cancel":`Cancel sending`,"reason.unavailable":`The provider is unavailable.`,"reason.rate_limited":`The provider's rate limit was reached.`,"reason.credentials":`The provider rejected our account. Tell an administrator.`,"reason.timeout":`The provider did not confirm the message, but it may have arrived.`,"reason.reply_window_closed":`The reply window was closed.`,"reason.quota_exceeded":`No messages were left until the customer writes again.`,"reason.opted_out":`The customer has opted out.`,"reason.unreachable":`The customer cannot be reached at this address.`,"reason.unsupported":`The channel cannot carry this content.`,"reason.template":`The provider rejected the template or its values.`,"reason.rejected":`The provider rejected the message.`,"reason.expired":`It could not be sent in time.`,"reason.unconfigured":`The channel is no longer configured.`,"reason.automatic_limit":`Automatic messages to this address are paused to prevent a loop.`,"reason.cancelled":`It was canceled or no longer needed.`,"message.edited":`Edited`,"message.unsent":`The customer unsent this message`,"message.retracted":`Retracted`,"message.retract":`Retract`,"message.retractSure":`Retract this message?`,"message.redact":`Redact`,"redact.title":`Redact a message`,"redact.titleField":`Redact a text`,"redact.wholeField":`Redact whole text`,"redact.data":`Redact customer data`,"redact.select":`Select the text to remove, or select nothing to remove all of it`,"redact.result":`Result`,"redact.selection":`Redact selection`,"redact.whole":`Redact whole message`,"redact.versions":`The message was edited. Its earlier versions are redacted completely.`,"redact.warning":`This cannot be undone. Copies that were already sent to other systems stay there.`,"message.reply":`Reply with a quote`,"message.reaction":`Reaction:`,"message.template":`Template: {name}`,"message.fromApp":`Sent from the {app} app`,"message.fromOtherApp":`Sent from another app`,"quote.label":`In reply to`,"quote.missing":`An earlier message`,"quote.drop":`Remove the quote`,"file.unnamed":`File`,"file.pending":`Receiving the file`,"file.failed.unavailable":`The file could not be downloaded. Ask the customer to send it again.`,"file.failed.too_large":`The file is too large and was not stored.`,"file.failed.type":`Files of this type are not accepted.`,"file.failed.infected":`The virus scanner rejected the file.`,"file.failed.not_allowed":`This conversation accepts no more files.`,"file.unplayable":`This browser cannot play the recording. Download it to listen.`,"event.optedOut":`The customer opted out of messages on this channel`,"event.optedIn":`The customer accepts messages again`,"event.entry":`The customer came from: {entry}`,"event.emailed":`Unread messages were emailed to the customer`,"event.emailDelayed":`The email to the customer is delayed and will be retried`,"event.emailBounced":`The mail server rejected the customer's email address`,"event.emailFailed":`Unread messages could not be emailed to the customer`,"window.days":`{count} days left to reply`,"window.hours":`{count} h left to reply`,"window.minutes":`{count} min left to reply`,"window.quota":`{left} of {limit} messages left`,"closed.window":`The reply window is closed.`,"closed.quota":`No messages are left.`,"closed.optedOut":`The customer has opted out. Nothing can be sent on this channel until they opt in again.`,"closed.useTemplate":`Until the customer writes, you can only send a template. Your draft is kept.`,"closed.wait":`You can reply when the customer writes again. Your draft is kept.`,"sms.segments":{one:`{count} SMS segment`,other:`{count} SMS segments`},"sms.ucs2":`{character} forces UCS-2, which has shorter segments`,"fallback.menu":`This channel shows the choices as a numbered menu:`,"fallback.cards":`This channel sends the cards one by one:`,"fallback.link":`This channel shows the link as text:`,"fallback.form":`This channel has no forms, and sends only the text:`,"fallback.markup":`WhatsApp receives the formatting in its own notation:`,"fallback.plain":`This channel has no formatting, and sends:`,"fallback.file":`This channel sends the file as a link.`,"template.open":`Template`,"template.choose":`Choose a template`,"template.title":`Send a template`,"template.value":`Value {number}`,"template.preview":`Preview`,"template.send":`Send template`,"new.title":`New message`,"new.channel":`Channel`,"new.phone":`Phone number`,"email.to":`To: {address}`,"email.subject":`Subject: {subject}`,"email.cc":`Cc recipients will not get your reply: {addresses}`,"email.unverified":`Unverified sender: someone else may have used this address.`,"email.hint":`Write an email. Alt+Enter sends it.`,"email.by":`By email`,"card.to":`To`,"card.cc":`Cc`,"card.bcc":`Bcc`,"card.internal":`Only staff can see this email.`,"card.masked":`A part of this email is masked, such as an IBAN, and the recipient cannot read it either. To send your own account number, ask an admin to add it to the masks as an exception.`,"card.automatic":`Automatic email`,"card.automaticSkipped":`Automatic email, not sent`,"card.frame":`Content of the email`,"card.text":`Show as text`,"card.formatted":`Show formatted`,"card.picture":`Picture`,"card.pictures":`Show pictures`,"card.picturesHint":`Loads pictures from the internet. The sender can then tell that you opened the email.`,"card.why.too_large":`Shown as text, because the formatted version is too large.`,"card.why.sensitive":`Shown as text, because it may contain sensitive data.`,"card.why.account":`Shown as text, because it may contain a sign-in link.`,"card.why.differs":`Shown as text, because the formatted version is incomplete.`,"card.why.redacted":`Shown as text, because this conversation was redacted.`,"card.why.unavailable":`Shown as text, because the formatted version is unavailable.`,"email.unfold":`Show quoted text`,"email.fold":`Hide quoted text`,"email.writtenTo":`Sent to {address}`,"email.addCc":`Add an address`,"email.add":`Add {address}`,"email.remove":`Remove {address}`,"email.badCc":`Cc and Bcc take up to ten addresses together, such as ann@example.com.`,"email.forward":`Forward by email`,"email.spam":`Possible spam`,"email.spamWhy":`The mail server marked the latest email as spam, so it got no automatic reply.`,"email.forwarded":`Forwarded by email`,"linked.merged_from":`Merged: {subject}`,"linked.forward_answered":`Forward, not visible to the customer: {subject}`,"linked.reopens":`Before reopening`,"linked.unreadable":`A linked conversation was erased, or you may not read it.`,"email.source":`Original conversation`,"email.copy":`Latest forward`,"redact.forwarded":`Messages were forwarded. The stored copies are redacted too, but not the sent emails.`,"new.to":`To`,"new.subject":`Subject`,"new.include":`Messages and files to include`,"new.openSubject":`This person already has an open conversation with this subject.`,"new.badAddress":`Enter one recipient's address, such as ann@example.com.`,"new.badSelection":`Select 1 to 100 messages or files.`,"new.address":`Address`,"new.name":`Customer's name`,"new.optional":`optional`,"new.kind":`Send`,"new.text":`Text`,"new.message":`Message`,"new.needsWindow":`This channel accepts text only if the customer has written recently.`,"new.send":`Send`,"new.open":`This customer already has an open conversation on this channel.`,"new.blocked":`This customer is blocked. Unblock them first.`,"block.open":`Block`,"block.title":`Block {name}?`,"block.channel":`This ends the conversation. New messages from this address are dropped until the block expires.`,"block.web":`This ends the conversation. New chats of this contact close at once until the block expires.`,"block.for":`Duration`,"block.days":{one:`{count} day`,other:`{count} days`},"block.until":`Blocked until {time}`,"block.lift":`Unblock`}
,R=ce(L,{de:()=>se(()=>import(`./channels-de.js`),[],import.meta.url)})
;function ia({model:e,channel:t,data:n,children:r}){let i=t?.kind===`email`?t.address:``
,[a,s]=[n[N],n[P]]
,{value:c}=e.events
,l=c[0]?.by_staff&&!c.some(e=>e.type===`message`&&e.email)
,u=t?.forwarded_from??n[`system.continues`]
;return o(`div`,{class:`channel-status email-header`,children:[i&&o(`span`,{class:`cut`,children:R(`email.to`,{address:f(ra(i))})}),i&&a&&o(`span`,{class:`cut`,title:a,children:R(`email.subject`,{subject:(l&&t?.cc?``:`Re: `)+f(a)})}),u&&o(`a`,{href:le({open:u}),children:R(`email.source`)}),n[`system.forwarded_to`]&&o(`a`,{href:le({open:n[`system.forwarded_to`]}),children:R(`email.copy`)}),na(i)&&o(`span`,{class:`caution`,children:R(`email.unverified`)}),r,s&&!t?.cc&&o(`span`,{class:`caution cut`,title:s,children:R(`email.cc`,{addresses:f(s)})})]})}
var z=e=>e.filter(e=>e?.trim()).join(`
`)
;function B(e,t,n){let r=t?.items[0]
;if(!t||!r)return null;switch(t.type){case`quick_replies`:case`list`:case`time`:return aa(t,n)?null:{kind:`menu`,text:z([or(e,t),sa(t.items)])};case`cards`:return oa(t,n)?null:{kind:`cards`,text:ca(or(e,t),t)};case`link`:return n.link&&r.url?null:la(e,r);case`media`:return r.file||ua(r.url)&&n.files.length>0?null:la(e,r);case`form`:return n.forms?null:{kind:`form`,text:e}}}
function aa({type:e,items:t,multiple:n},r){let i=e=>e!==null&&t.length>=e.min_items&&t.length<=e.max_items&&(e.multiple||!n)
;return i(r.quick_replies)||i(r.list)||e===`time`&&i(r.time)}
function oa({items:e},{cards:t}){return!t||e.length<t.min_cards||e.length>t.max_cards?!1:e.every(({actions:e=[]})=>e.length<=t.max_actions)}
function sa(e,t=1){return z(e.flatMap(({title:n,text:r,section:i},a)=>[i===e[a-1]?.section?void 0:i,`${t+a}. ${n}${r?` - ${r}`:``}`]))}
function ca(e,{items:t}){let n=1
;return[e,...t.map(({title:e,text:t,image:r,actions:i=[]})=>{let a=i.filter(({url:e})=>!e)
,o=i.filter(({url:e})=>e).map(e=>`${e.title}: ${e.url}`)
;return n+=a.length,z([e,t,r,...o,sa(a,n-a.length)])})].filter(Boolean).join(`

`)}
function la(e,{title:t,text:n,url:r}){return{kind:`link`,text:z([e,...[t,n,r].filter(t=>t&&!e.includes(t))])}}
var ua=(e=``)=>/^[^?#]*\.(jpe?g|png)([?#]|$)/i.test(e)
;function da(e,t){if(!e)return null;let{window:n,quota:r,opted_out:i}=e
;return i?`optedOut`:n?!n.closes_at||Date.parse(n.closes_at)<=t?`window`:r?.left===0?`quota`:n.open?null:`window`:null}
function V(e,t){return t===`open`||t===`email`?e:(dr(),nr(e,t===`whatsapp`?`whatsapp`:`plain`))}
var eo=/[\n\r -Z_a-z£¥èéùìòÇØøÅåΔΦΓΛΩΠΨΣΘΞÆæßÉ¤¡ÄÖÑÜ§¿äöñüà]/
,to=/[\f^{}\\[~\]|€]/
,no=e=>Intl.Segmenter?Array.from(new Intl.Segmenter().segment(e),({segment:e})=>e):[...e]
;function ro(e){let t=e.normalize(`NFC`)
,n=[...t].find(e=>!eo.test(e)&&!to.test(e))
,[r,i]=n?[70,67]:[160,153]
,a=e=>e.length+(n?0:[...e].filter(e=>to.test(e)).length)
;if(a(t)<=r)return{segments:1,forcesUcs2:n};let[o,s]=[1,0]
;for(let e
 of no(t).flatMap(e=>a(e)>i?[...e]:[e]))s+a(e)>i&&([o,s]=[o+1,0]),s+=a(e);
return{segments:o,forcesUcs2:n}}
var H=e=>e===`twilio`||e===`smpp`
;function io({obstacle:e,onTemplate:t}){let n=e===`optedOut`
;return o(`div`,{class:`channel-notice`,role:`status`,children:[o(n?a:x,{}),o(`p`,{children:n?R(`closed.optedOut`):o(A,{children:[o(`b`,{children:R(`closed.${e}`)}),` `,R(t?`closed.useTemplate`:`closed.wait`)]})}),!n&&t&&o(S,{small:!0,onClick:t,children:R(`template.choose`)})]})}
function ao({channel:e,text:t,content:n}){let{window:r,quota:i,kind:a,capabilities:s}=e
,c=V(t,a)
,l=r?.closes_at
,d=l&&function(e,t){let n=Math.floor((Date.parse(e)-t)/6e4)
;return n>=2880?{unit:`days`,count:Math.floor(n/1440)}:n>=60?{unit:`hours`,count:Math.floor(n/60)}:{unit:`minutes`,count:Math.max(1,n)}}(l,ue.value)
;return o(`p`,{class:`channel-status`,children:[l&&d&&o(`span`,{class:d.unit===`minutes`?`running-out`:``,title:u(l),children:R(`window.${d.unit}`,{count:d.count})}),i&&o(`span`,{class:i.left<=1?`running-out`:``,children:R(`window.quota`,i)}),H(a)&&o(oo,{text:(s&&B(c,n,s)?.text)??c})]})}
function oo({text:e}){if(!e.trim())return null;let{segments:t,forcesUcs2:n}=ro(e.trim())
;return o(A,{children:[o(`span`,{children:R(`sms.segments`,{count:t})}),n&&o(`span`,{children:R(`sms.ucs2`,{character:f(function(e){let t=`U+${(e.codePointAt(0)??0).toString(16).toUpperCase().padStart(4,`0`)}`
;return/[\p{C}\p{Z}\p{M}]/u.test(e)?t:`${e} (${t})`}(n))})})]})}
function so({channel:e,text:t,content:n,hasFile:r}){let{capabilities:i,kind:a}=e
,s=V(t,a)
,c=s===t?null:{kind:a===`whatsapp`?`markup`:`plain`,text:s}
,l=(i&&B(s,n,i))??c
;return o(A,{children:[l&&o(`figure`,{class:`channel-preview`,children:[o(`figcaption`,{children:R(`fallback.${l.kind}`)}),o(`p`,{dir:`auto`,tabIndex:0,children:l.text})]}),r&&i?.files.length===0&&o(`p`,{class:`channel-status`,children:R(`fallback.file`)})]})}
var co=/\{\{\s*(\d+)\s*\}\}/g
,lo=e=>Math.max(0,...Array.from(e.matchAll(co),([,e])=>Number(e)))
,uo=(e,t)=>e.replace(co,(e,n)=>t[Number(n)-1]?.trim().replace(/\s+/g,` `)||e)
;function es(e,t){let n=e.split(/\{\{\s*nick\s*\}\}/)
;return n.some(e=>/\{[{%]/.test(e))?``:n.join(t)}
var ts=e=>({template:String(e.get(`template`)),values:e.getAll(`value`).map(String)})
;function ns({templates:e}){let t=w(``)
,n=w({})
,r=e.find(e=>e.key===t.value)??e[0]
;if(!r)return null;let i=e=>`${r.key} ${e}`
,a=r.values.map((e,t)=>n.value[i(t)]??e)
;return o(A,{children:[o(c,{name:`template`,label:R(`template.open`),value:r.key,choices:e.map(e=>({value:e.key,label:`${s(e.key)} (${p(e.language.replace(`_`,`-`))})`})),onChange:({currentTarget:e})=>t.value=e.value}),a.map((e,t)=>o(c,{name:`value`,label:R(`template.value`,{number:t+1}),value:e,required:!0,autocomplete:`off`,onInput:({currentTarget:e})=>n.value={...n.value,[i(t)]:e.value}},i(t))),o(`figure`,{class:`channel-preview`,children:[o(`figcaption`,{children:R(`template.preview`)}),o(`p`,{dir:`auto`,children:uo(r.text,a)})]})]})}
function rs({templates:e,onSend:t,onClose:n}){return o(j,{title:R(`template.title`),action:R(`template.send`),onSubmit:e=>{t(ts(e)),n()
},onClose:n,children:o(ns,{templates:e})})}
var is=[1,7,30,90,365]
,as=7
;function os({session:e,name:t,isOnChannel:r,revision:i}){let a={session:e}
,s=k(()=>C(`GET /v1/sessions/{session}/block`,{path:a}),e,i)
,c=w(!1)
,{busy:l,error:d,run:p}=nt()
,m=e=>p(async()=>{let t=await e()
;s.cancel(),s.data.value=t,c.value=!1
})
,h=e=>()=>{d.value=``,c.value=e
}
,g=e=>m(()=>it(`PUT /v1/sessions/{session}/block`,{path:a,body:{for:`${e.get(`days`)}d`}}))
,_=()=>m(()=>it(`DELETE /v1/sessions/{session}/block`,{path:a}))
;if(!s.data.value)return null;let{until:v}=s.data.value
;return o(A,{children:[o(`div`,{class:v?`block-control blocked`:`block-control`,children:[v&&o(`span`,{class:`grow`,title:u(v),children:R(`block.until`,{time:te(v)})}),o(S,{small:!0,...v?{}:{bare:!0,icon:n},onClick:v?_:h(!0),children:R(v?`block.lift`:`block.open`)})]}),c.value?o(j,{title:R(`block.title`,{name:f(t)}),action:R(`block.open`),disabled:l.value,error:d.value,onSubmit:g,onClose:h(!1),children:[o(`p`,{children:R(r?`block.channel`:`block.web`)}),o(ss,{})]}):o(un,{text:d.value})]})}
function ss(){let e=w(String(as))
;return o(c,{name:`days`,label:R(`block.for`),value:e.value,choices:is.map(e=>({value:String(e),label:R(`block.days`,{count:e})})),onChange:({currentTarget:t})=>e.value=t.value})}
var U=({channel:e},{identifiers:t})=>t.find(({kind:t,scope:n})=>t===`channel`&&n===e)?.value
,cs=({kind:e,can_start:t})=>e===`email`&&t
,ls=(e=[],t)=>e.filter(e=>t.forward?cs(e):e.can_start||U(e,t))
;function us(e,t){let n=t.identifiers.filter(({kind:t})=>t===(e.kind===`email`?`email`:`phone`))
;return U(e,t)??(n.find(({verified:e})=>e)??n[0])?.value??``}
var W=({kind:e})=>e===`whatsapp`||H(e)
,ds=(e,t)=>e.find(({channel:e})=>e===t.channel)??e.find(e=>W(e)&&us(e,t))??e.find(e=>U(e,t))??e.find(W)??e[0]
;function ec({recipient:e,onOpen:t}){return!_()||ls(ee.value?.channels,e).length===0?null:o(S,{small:!0,icon:b,onClick:()=>t(e),children:R(`new.title`)})}
function tc(e,{from:t,to:n}){if(t>=n)return[];let r=(e.codePointAt(t-1)??0)>65535
;return[{start:[...e.slice(0,t)].length-Number(r),end:[...e.slice(0,n)].length}]}
function nc(e,t){if(!t?.text)return{from:0,to:0};let{before:n,text:r}=t
,i=rc(n+r,r).length-1
,a=rc(e,r)[i]
;return a===void 0?{from:0,to:0}:{from:a,to:a+r.length}}
function rc(e,t){let n=[]
;for(let r=e.indexOf(t)
;r>=0;r=e.indexOf(t,r+1))n.push(r);
return n}
var ic=on(0)
,ac=e=>e instanceof g&&_()&&(cn.value||et.value)
;function oc(e,t=``){let n=getSelection()
;if(!n?.rangeCount)return null;let r=n.getRangeAt(0)
,i=[...e?.querySelectorAll(`.message .text`)??[]].find(e=>e.contains(r.commonAncestorContainer))
;if(!i)return null;let a=new Range
;return a.setStart(i,0),a.setEnd(r.startContainer,r.startOffset),{before:t+a.toString(),text:r.toString()}}
async function sc(e,{versions:t,field:n},r){let i=n?{field:n}:{}
;for(let n
 of t){let a=n===t.at(-1)?r:[]
,o={session:e.session,seq:n}
;await C(`POST /v1/sessions/{session}/messages/{seq}/redact`,{path:o,body:a.length?{...i,ranges:a}:i}),e.showRedaction({...i,of:n,ranges:a}),ic.value+=1
}}
function cc({model:e,message:t,onClose:n}){let{versions:r,text:i,selected:a}=t
,s=rn()
,c=T(null)
,l=w(nc(i,a))
,{busy:u,error:d,run:f}=nt()
,p=i.replaceAll(`\r`,` `)
;ut(()=>{c.current?.focus(),c.current?.setSelectionRange(l.peek().from,l.peek().to)
},[]);
let m=({currentTarget:e})=>{l.value={from:e.selectionStart,to:e.selectionEnd}
}
,h=e.events.value.some(e=>e.type===`data`&&e.set[`system.forwarded_to`])
,g=tc(i,l.value)
;return o(j,{title:R(t.field?`redact.titleField`:`redact.title`),action:R(g.length?`redact.selection`:t.field?`redact.wholeField`:`redact.whole`),disabled:u.value,error:d.value,onSubmit:()=>void f(()=>sc(e,t,g).then(n)),onClose:n,children:[o(`div`,{class:`labelled`,children:[o(`label`,{class:`label`,for:s,children:R(`redact.select`)}),o(`textarea`,{id:s,ref:c,class:`field`,rows:4,dir:`auto`,inputMode:`none`,spellcheck:!1,"aria-readonly":`true`,value:p,onBeforeInput:e=>e.preventDefault(),onInput:({currentTarget:e})=>e.value=p,onSelect:m,onKeyUp:m,onClick:m})]}),o(`div`,{class:`labelled`,children:[o(`span`,{class:`label`,children:R(`redact.result`)}),o(`p`,{class:`redacted-preview`,dir:`auto`,children:ae(i,g)})]}),r.length>1&&!t.field&&o(`p`,{children:R(`redact.versions`)}),h&&o(`p`,{children:R(`redact.forwarded`)}),o(`p`,{class:`soft`,children:R(`redact.warning`)})]})}
function lc(e,t,{edits:n=[],caption:r,file:i}={}){let a=(t,n)=>n?{versions:[e.seq],text:n,field:t}:null
;return e.type===`message`||e.type===`note`?{versions:[e.seq,...n],text:e.text}:r?{versions:n,text:r}:t?e.type===`consult_requested`?a(`note`,e.note):e.type===`attachment_pending`?i?{versions:[...e.name?[e.seq]:[],i.seq],text:i.name,field:`name`}:a(`name`,e.name):e.type===`notice`?e.kind===`url`?a(`url`,e.url):e.kind===`file`?a(`name`,e.name):null:null:null}
function uc(e){let t=(e,t,n={})=>Object.entries(n).map(([n,r])=>({versions:[e],text:r,field:t+n}))
;return e.flatMap(e=>{let{seq:n}=e
;return e.type===`created`?[...t(n,`contact.`,e.contact),...t(n,`data.`,e.data)]:e.type===`joined`&&e.party.role===`customer`?t(n,``,{nick:e.party.nick}):e.type===`notice`&&e.kind===`nick`?t(n,``,{nick:e.nick}):`cc`in e&&e.cc?t(n,``,{cc:e.cc.join(`, `)}):e.type===`data`?t(n,`data.`,e.set):[]}).filter(({text:e})=>/[^*]/.test(e))}
function dc({model:e}){let n=w(null)
;if(!ac(e)||!t())return null;let r=uc(e.events.value)
;return o(A,{children:[r.length>0&&o(l,{label:R(`redact.data`),icon:tn,children:o(`div`,{class:`redact-values`,children:r.map(e=>o(S,{bare:!0,onClick:()=>n.value=e,children:o(`span`,{class:`cut`,children:[e.field===`nick`?R(`new.name`):ei(e.field.replace(/^\w+\./,``)),`:`,` `,o(`bdi`,{children:e.text})]})},`${e.versions} ${e.field}`))})}),n.value&&o(cc,{model:e,message:{...n.value,selected:null},onClose:()=>n.value=null})]})}
var G=([e])=>e?.type===`created`&&e.channel||``
,K=e=>C(`GET /v1/sessions/{session}/channel`,{path:{session:e}})
,el=[`attachment_pending`,`reaction`,`opt_out_changed`,`resend_requested`]
,tl=new WeakMap
;function nl(e){let{session:t,events:n,outbox:r}=e
,i=tl.get(e)??new ln(()=>K(t))
;tl.set(e,i);
let a=G(n.value)
,o=n.value.findLast(e=>M(e)!==null||el.includes(e.type))
,s=r.value.findLast(({state:e})=>e===`refused`)
,c=a!==``&&!i.data.value&&!i.problem.value
,l=T(``)
;return a&&!(c&&l.current)&&(l.current=`${o?.seq} ${s?.n}`),O(()=>(a&&i.load(),()=>i.cancel()),[i,a,l.current]),c?void 0:i.data.value}
var rl=t=>lt(()=>e(()=>da(t,ue.value)),[t]).value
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
;function Y(t){let n=dl.get(t)??e(()=>{let{value:e}=t.events
,n=e[0]?.type===`created`?e[0].service:``
,r=G(e)
,i=!!r&&(at(r)?.kind===`email`||e.some(e=>e.type===`message`&&e.email))
;return{...il(e),channel:r,isEmail:i,service:n,deliveries:ol(e)}})
;return dl.set(t,n),n}
var eu=[`referral_title`,`referral_text`,`referral_ref`,`intent`,`group`,`referral_type`,`referral_id`]
,tu=[P,F,ui,ea,di]
,nu=[`joined`,`left`,`away`,`back`,`idle_alert`,`closed`]
,ru=[N,v]
;function iu(e){return e.type===`data`?!ru.some(t=>t in e.set||e.removed?.includes(t)):!nu.includes(e.type)&&(e.type!==`notice`||e.kind!==`nick`)}
function au(e,t){if(Y(t).peek().isEmail&&!iu(e))return null;switch(e.type){case`message_deleted`:return R(`message.unsent`);case`attachment_pending`:return e.name||R(`file.unnamed`);case`data`:{if(e.set[`system.forwarded_to`])return R(`email.forwarded`);if(tu.some(t=>t in e.set||e.removed?.includes(t)))return null;let t=eu.flatMap(t=>e.set[`system.${t}`]??[]).slice(0,2)
;return t.length>0?R(`event.entry`,{entry:t.map(f).join(` · `)}):void 0}case`opt_out_changed`:return R(e.opted_out?`event.optedOut`:`event.optedIn`);case`delivery_recorded`:{let n=t.events.peek().find(t=>t.type===`delivery_target_added`&&t.target===e.target)
;return n?.type!==`delivery_target_added`||n.kind!==`email`?null:e.outcome===`sent`?R(`event.emailed`):e.outcome===`retrying`?R(`event.emailDelayed`):e.reason===`unreachable`?R(`event.emailBounced`):e.outcome===`failed`?R(`event.emailFailed`):null}case`attachment_failed`:case`delivery_status`:case`delivery_target_added`:case`delivery_target_removed`:case`message_edited`:case`message_redacted`:case`reaction`:case`resend_requested`:case`superseded`:return null;default:e.type
}}
var ou=new Map([[`whatsapp`,`WhatsApp`],[`messenger`,`Messenger`],[`instagram`,`Instagram`],[`x`,`X`]])
;function X(e,t){if(!(`external`in e&&e.external))return sr(e,t);let n=ou.get(at(Y(t).peek().channel)?.kind)
;return n?R(`message.fromApp`,{app:n}):R(`message.fromOtherApp`)}
var su=16
,Z=new Map
;function cu(e,t){let n=`${e} ${t}`
,r=Z.get(n)??ri(e,t).finally(()=>Z.delete(n))
;return Z.set(n,r),r}
async function lu(e,t){let n=e.files?.through||(cn.peek()?``:e.session)
;for(let r=e
,i=0
;i<su;i+=1){let[e]=r.events.peek()
,i=e?.type===`created`&&e.reopens
;if(!i)break;r=await cu(i,n).catch(e=>{if(n&&e instanceof de&&!e.retryable)return cu(i,``);throw e});
let a=r.events.peek().find(e=>e.id===t)
;if(a)return{model:r,seq:a.type===`delivery_recorded`?a.of:a.seq}}return null}
function uu({model:e,seq:t}){let{bySeq:n,amendments:r}=Y(e).value
,i=n.get(t)
,a=i?.type===`attachment_pending`?r.get(t)?.file??i:i
,s=e.party(i?.by)
;return o(`blockquote`,{class:`quote`,children:[o(`span`,{class:`unseen`,children:[R(`quote.label`),` `]}),s?.nick&&o(`b`,{children:ir(s)}),o(`span`,{class:`cut`,dir:`auto`,children:(a&&(M(a)??au(a,e)))??R(`quote.missing`)})]})}
function du({model:e,id:t}){let{data:n}=k(()=>lu(e,t),`${e.session} ${t}`)
;return o(uu,{...n.value??{model:e,seq:0}})}
var ed=/^Email from (\S+)( \(not verified\))?\n\n/
,td=6e4
,Q=e=>`envelope`in e?e.envelope:void 0
,nd=e=>e.kind===`message`||e.kind===`file`||e.kind===`line`&&e.event.type===`attachment_pending`
,rd=(e,t)=>e.type===`note`||e.audience!==`all`||t.party(e.by)?.role===`customer`
;function id(e,t){if(Q(e)||e.type===`message`&&e.email)return!0;let n=e.by===void 0&&!e.by_staff&&!e.by_integration
;return e.type===`note`?n&&ed.test(e.text):e.audience===`all`&&Y(t).peek().isEmail}
function ad(e,t,n){let[{event:r}]=e
,i=Q(r)
;if(i||Q(t))return t.seq<r.seq+(i?.parts??0);let a=t.by===r.by&&t.by_staff===r.by_staff&&t.audience===r.audience
;if(rd(r,n))return a&&t.at===r.at&&t.seq===r.seq+e.length;let o=({seq:e})=>Y(n).peek().deliveries.get(e)?.status===`sent`
;return a&&o(r)&&o(t)&&Date.parse(t.at)-Date.parse(r.at)<td}
function od(e,t){let n=[]
;for(let r
 of e){let e=r.linked?.model??t
,i=n.findLast(({kind:e})=>e!==`new`)
,a=(i?.linked?.model??t)===e?i?.parts:void 0
;nd(r)?a&&ad(a,r.event,e)?a.push(r):n.push(id(r.event,e)?{...r,parts:[r]}:r):n.push(r)
}return n}
function sd(e,t){let n={}
;for(let r
 of e.events.peek()){if(t&&r.at>t)break;if(r.type===`created`&&Object.assign(n,r.data),r.type===`data`){Object.assign(n,r.set);
for(let e
 of r.removed??[])delete n[e]
}}return n}
function cd(e,t){let n=Q(e)
;if(n)return n;let r={from:``,from_name:``,to:[],cc:[],bcc:[],subject:``}
;if(e.type===`note`)return{...r,from:ed.exec(e.text)?.[1]??``};let i=sd(t,e.at)
,a=i[`customer.subject`]??``
;return rd(e,t)?{...r,subject:a,to:I(i[F]),cc:I(i[P])}:{...r,subject:a,cc:`cc`in e&&e.cc||[]}}
function ld({event:e,failure:t}){let n=t&&(`file.failed.${t}`in L?t:`unavailable`)
;return o(A,{children:[o(`p`,{class:`row`,children:[o(h,{size:`large`}),o(`span`,{class:`cut`,dir:`auto`,children:e.name||R(`file.unnamed`)}),e.bytes!==void 0&&o(`span`,{class:`soft`,children:r(e.bytes)})]}),o(`p`,{class:`small-text ${n?`trouble`:`soft`}`,children:R(n?`file.failed.${n}`:`file.pending`)})]})}
function ud({model:e,seq:t,name:n}){let r=w(``)
,i=w(!1)
,a=T(null)
,s=n=>e.files?.link(t,n).then(e=>r.value=e.playable?`${e.url}${n?`#${Date.now()}`:``}`:``,()=>r.value=``)
;return O(()=>void s(!1),[t]),i.value?o(`p`,{class:`small-text soft`,children:R(`file.unplayable`)}):r.value?o(`audio`,{controls:!0,preload:`metadata`,src:r.value,"aria-label":n,onError:({currentTarget:e})=>{i.value=a.current!==null,a.current={time:e.currentTime,wasPlaying:!e.paused},i.value||s(!0)
},onLoadedData:({currentTarget:e})=>{let t=a.current
;a.current=null,t&&(e.currentTime=t.time),t?.wasPlaying&&e.play().catch(()=>{})
}}):null}
var dd=e=>rr(e)!==e.text
,ef=e=>e.type===`message`&&e.new_text?[...e.text].slice(0,e.new_text.start).join(``):``
;function tf(e){if(e.kind!==`message`||e.event.type!==`message`)return e;let{new_text:t,...n}=e.event
;return{...e,event:n}}
function nf({isUnfolded:e}){return o(S,{bare:!0,small:!0,class:`quote-toggle`,"aria-expanded":e.value,onClick:()=>e.value=!e.value,children:R(e.value?`email.fold`:`email.unfold`)})}
var rf={sending:x,retrying:x,sent:d,delivered:m,read:m,skipped:tr,failed:a}
;function af({delivery:e,lacksReceipts:t,hasSendDelay:n,onResend:r,onCancel:a}){let{status:s,reached:c,reason:l,code:u,duplicated:d,fallback:f,isBlocked:p}=e
,m=rf[s]
,h=s===`sent`&&t
,g=s===`failed`
,_=l&&`reason.${l}`in L?R(`reason.${l}`):``
;return o(A,{children:[f&&o(`span`,{children:R(`status.fallback`)}),d&&c&&o(`span`,{children:[o(i,{size:`small`}),` `,R(`status.duplicated`)]}),g&&c&&c!==`sent`&&o(`span`,{children:R(`status.${c}`)}),o(`span`,{class:`delivery ${s}`,title:h?R(`status.final`):u&&R(`status.code`,{code:u}),children:[o(m,{size:`small`}),` `,R(`status.${s}`),_&&`${s===`retrying`?`.`:`:`} ${_}`,h&&o(`span`,{class:`unseen`,children:[`. `,R(`status.final`)]})]}),g&&r&&o(S,{small:!0,onClick:r,children:R(`status.resend`)}),(s===`retrying`||p||n&&s===`sending`)&&a&&o(S,{small:!0,onClick:a,children:R(`status.cancel`)})]})}
var $=tt({})
;function of({card:e,...n}){let{row:r,model:i}=n
,a=D($)
,s=e?.isUnfolded??{value:!1}
;if(r.kind===`line`&&r.folded)return o(cf,{...n,rows:r.folded});let c=r.kind===`line`&&(r.event.type===`attachment_pending`||r.event.type===`message_deleted`)
;if(!(`event`in r)||r.kind===`line`&&!c&&!(a.onRedact&&lc(r.event,t())))return o(ni,{...n});let{event:l}=r
,{amendments:u,deliveries:d,channel:f}=Y(i).value
,p=l.type===`message_deleted`
,m=!p&&u.get(l.seq)||{}
,h=d.get(l.seq)
,g=i.party(l.by)?.role===`customer`&&!(`external`in l&&l.external)
,_=r.kind===`file`?r.event:m.file
,v=f!==``&&l.audience===`all`
,y=a.Below&&g&&o(a.Below,{model:i,event:l})
;if(e?.isReplaced)return o(`div`,{class:`entry`,children:y});let b=[`entry`,g?`inbound`:`outbound`,v&&`on-channel`,m.isRetracted&&`retracted`]
;return o(`div`,{class:b.filter(Boolean).join(` `),"data-status":h?.status,children:[`reply_to`in l&&l.reply_to!==void 0&&o(uu,{model:i,seq:l.reply_to}),`reply_to_id`in l&&l.reply_to_id&&o(du,{model:i,id:l.reply_to_id}),o(`div`,{class:`entry-row`,children:[_?o(uf,{file:_,model:i,isGone:m.isGone===!0}):c?o(ep,{event:l,model:i,amendment:m}):e?.body||o(ni,{...n,row:s.value?tf(r):r}),a.onQuote&&v&&!p&&o(S,{bare:!0,small:!0,class:`entry-action`,icon:st,iconLabel:R(`message.reply`),onClick:()=>a.onQuote?.(l.seq)}),a.canWrite&&!f&&!m.isRetracted&&l.type===`message`&&i.isMine(l.by)&&o(rp,{event:l,model:i}),a.onRedact&&o(np,{event:l,amendment:m,isUnfolded:s.value,onRedact:a.onRedact})]}),m.caption&&o(df,{text:m.caption}),y,!e&&o(`div`,{class:`entry-notes`,children:[o(tp,{event:l,amendment:m}),o(sf,{model:i,seq:l.seq})]})]})}
function sf({model:e,seq:t}){let n=D($)
,r=Y(e).value.deliveries.get(t)
;return r?o(af,{delivery:r,lacksReceipts:n.lacksReceipts===!0,hasSendDelay:n.hasSendDelay===!0,onResend:n.canWrite?()=>lf(e,`resend`,t):void 0,onCancel:n.canWrite?()=>lf(e,`retract`,t):void 0}):null}
function cf({rows:e,...t}){return o(`details`,{class:`events`,children:[o(`summary`,{children:ot(`event.folded`,{count:e.length})}),e.map(e=>o(of,{...t,row:e},e.key))]})}
function lf(e,t,n){if(!(e instanceof en))return;let r=e.thread.outbox.find(({frame:e})=>e.op===t&&e.seq===n)
;r&&r.state!==`refused`||(r&&e.withdraw(r),e.thread.post({op:t,seq:n}))
}
function uf({file:e,model:t,isGone:n}){return o(ur,{event:e,model:t,isGone:n,isStaff:!0,author:X(e,t),whisper:cr(e,t),children:!n&&e.mime.startsWith(`audio/`)&&o(ud,{model:t,seq:e.seq,name:e.name})})}
function df({text:e}){return o(`div`,{class:`entry-row`,children:o(`div`,{class:`message theirs customer`,children:o(`div`,{class:`what`,children:o(`p`,{class:`text`,dir:`auto`,children:o(ar,{text:e})})})})})}
function ep({event:e,model:t,amendment:n}){return o(`div`,{class:`message placeholder last theirs ${t.party(e.by)?.role??`system`}`,"data-seq":e.seq,children:[o(`div`,{class:`what`,children:e.type===`attachment_pending`?o(A,{children:[o(`p`,{class:`author`,children:X(e,t)}),o(ld,{event:e,failure:n.failure})]}):o(`p`,{class:`text soft`,children:R(`message.unsent`)})}),o(`span`,{class:`at`,children:o(`time`,{dateTime:e.at,title:u(e.at),children:ie(e.at)})})]})}
function tp({event:e,amendment:{reactions:t,isEdited:n,isRetracted:r}}){return o(A,{children:[[...t??[]].map(([e,t])=>o(`span`,{class:`reaction`,children:[o(`span`,{class:`unseen`,children:[R(`message.reaction`),` `]}),t]},e)),n&&o(`span`,{children:R(`message.edited`)}),r&&o(`span`,{children:R(`message.retracted`)}),e.type===`message`&&e.template&&o(`span`,{children:R(`message.template`,{name:s(e.template.key)})})]})}
function np({event:e,amendment:n,isUnfolded:r,onRedact:i}){let a=lc(e,t(),n)
;return a?o(S,{bare:!0,small:!0,class:`entry-action`,icon:tn,iconLabel:R(`message.redact`),onMouseDown:e=>e.preventDefault(),onClick:({currentTarget:t})=>i({...a,selected:oc(t.closest(`.entry`),r?``:ef(e))})}):null}
function rp({event:e,model:t}){let n=w(!1)
,r=w(0)
,i=oe(Y(t).peek().service)?.retract_within_s??0
,a=Date.parse(e.at)+i*1e3
,s=i>0&&r.value!==a?a-rt.now():0
;return O(()=>{let e=s>0?setTimeout(()=>r.value=a,s):void 0
;return()=>clearTimeout(e)},[a]),s<=0?null:o(S,{bare:!n.value,small:!0,class:`entry-action`,onClick:()=>{n.value&&lf(t,`retract`,e.seq),n.value=!n.value
},onBlur:()=>n.value=!1,children:R(n.value?`message.retractSure`:`message.retract`)})}
var ip=48
,ap=e=>e.type===`linked`&&e.relation!==`merged_into`&&e.relation!==`redirected`
;async function op(e,t){for(let n
 of new Set([``,t]))try{return await ri(e,n)}catch(e){if(!(e instanceof de)||e.retryable)throw e}return null}
async function sp(e,t){let n=[]
,r=new Set([e.session])
,i=[e]
;for(let{session:e,events:a}
of i)for(let o
 of a.peek().filter(ap)){if(r.has(o.linked_session)||r.size>ip)continue;let a=await op(o.linked_session,t)
,s=a?.events.peek().some(t=>t.type===`linked`&&t.relation===`merged_into`&&t.linked_session===e)
;(o.relation!==`merged_from`||s!==!1)&&(r.add(o.linked_session),n.push({link:o,model:a}),a&&i.push(a))
}return n}
var cp=2e3
;function lp(e,t){let n=w([])
,r=e.events.value.findLast(ap)
;return O(()=>{if(!r)return;let i=new ln(()=>sp(e,t))
,a=i.data.subscribe(e=>{e&&(n.value=e)
})
,o=()=>!i.data.peek()?.some(({link:e})=>e.linked_session===r.linked_session)
,s=setTimeout(()=>o()&&void i.load(),cp)
;return i.load(),()=>{clearTimeout(s),a(),i.cancel()
}},[e,t,r?.seq]),n}
function up(e){return e.events.peek().map(e=>e.type===`data`?e.set:e.type===`created`?e.data:void 0).flatMap(e=>e?.[`customer.subject`]||[]).at(0)??``}
function dp({link:e,model:t}){if(!t)return[{kind:`line`,key:e.linked_session,event:e,text:R(`linked.unreadable`)}];let n=R(`linked.${e.relation}`,{subject:f(up(t))})
;return ti(Y(t).peek().events,{model:t,describe:e=>e.type===`attachment_pending`?e.name??``:null}).filter(({kind:e})=>e!==`day`).map(e=>({...e,key:`${t.session}.${e.key}`,linked:{model:t,label:n}}))}
function em(e,t){if(t.length===0)return e;let n=[...e.filter(({kind:e})=>e!==`day`),...t.flatMap(dp)]
,r=e=>{let t=n[e]
;return t?`event`in t?t.event.at:r(e+1):``}
,i=n.map((e,t)=>({row:e,at:r(t)})).sort((e,t)=>Date.parse(e.at)-Date.parse(t.at))
;return i.flatMap(({row:e,at:t},n)=>{let r=i[n-1]
,a=!r||ne(r.at,t)!==0
,{linked:o}=e
,s=o&&!a&&r.row.linked?.model===o.model?{...e,linked:{...o,label:``}}:e
;return a?[{kind:`day`,key:`d${e.key}`,at:t},s]:[s]})}
var tm=[`data`,`identified`,`queued`,`joined`,`left`,`away`,`back`,`assigned`,`transferred`,`inbox_changed`,`parked`,`unparked`,`reply_deadline_missed`,`concluded`,`disposition`,`stopped`]
,nm=e=>e?.kind===`line`&&tm.includes(e.event.type)
;function rm(e){let t=[]
;for(let n
 of e){let r=t.at(-1)
;nm(r)&&nm(n)&&n!==e.at(-1)?t[t.length-1]={...r,folded:[...r.folded??[r],n]}:t.push(n)
}return t}
var im=ct(async()=>(await se(async()=>{let{Card:e}=await import(`./cards-Card.js`)
;return{Card:e}},__vite__mapDeps([0,1,2,3,4,5,6]),import.meta.url)).Card)
;function am({model:t,describe:n=ii,canWrite:r,onQuote:i,Below:a,prefersText:s,through:c=``,...l}){let{session:u}=t
,{channel:d}=Y(t).value
,f=lt(()=>e(()=>Y(t).value.events),[t])
,p=nn((e,t)=>{let r=au(e,t)
;return r===void 0?n(e,t):r},[n])
,{data:m}=k(async()=>d?K(u):null,`${u} ${d}`)
,h=m.value?.capabilities!=null&&!m.value.receipts
,g=m.value?.kind===`email`
,_=lp(t,c)
,v=w(null)
,y=ac(t)?e=>v.value={model:t,message:e}:void 0
;return o($.Provider,{value:{canWrite:r,onQuote:i,Below:a,prefersText:s,lacksReceipts:h,hasSendDelay:g,onRedact:y},children:[o(lr,{...l,model:t,events:f,Row:sm,fold:e=>rm(od(em(e,_.value),t)),limit:om,describe:p,author:X,whisper:(e,t)=>cr(e.event,t),original:ai}),v.value&&o(cc,{...v.value,onClose:()=>v.value=null})]})}
function om(e){let t=[...e.querySelectorAll(`article.email-card, .message:not(.email-card *)`)].at(-1)
;if(t?.matches(`.email-card:not(.sent)`))return e.scrollTop+t.getBoundingClientRect().top-e.getBoundingClientRect().top-8}
function sm(e){let{linked:t,parts:n}=e.row
,{prefersText:r}=D($)
,{model:i}=t??e
,a=n?o(im,{...e,model:i,parts:n}):o(of,{...e,model:i})
;return t?o(`div`,{class:`linked-entry`,children:[t.label&&o(`p`,{class:`small-text soft`,children:t.label}),o($.Provider,{value:{prefersText:r},children:a})]}):a}
function cm({frame:e}){return e.template?R(`message.template`,{name:s(e.template)}):e.op===`resend`?R(`status.resend`):e.op===`retract`?R(`message.retract`):void 0}
function lm([e]){return e?.type===`created`&&e.data?.[`import.source`]?e.data:void 0}
var um=`system.sample`
,dm=on(!1)
,eh=e=>e.some(e=>e.type===`created`&&um in e.data||e.type===`data`&&um in e.set)
,th=20
,nh=5
,rh=3
,ih=200
;function ah(e){let t=e.flatMap(e=>e.type===`joined`&&e.party.role===`customer`?[e.party]:[])
,n=il(e).events.filter(M)
,r=n.filter(e=>t.some(({party:t})=>t===e.by))
,i=lm(e)
,a=r.find(e=>!(`answer`in e&&e.answer))??(i&&n[0])
,o=e.map(e=>e.type===`created`?e.data:e.type===`data`?e.set:void 0).find(e=>e?.[`customer.subject`])?.[`customer.subject`]??i?.[`import.subject`]??``
,s=((a&&M(a))??``).slice(0,ih)
;return{nick:t[0]?.nick??``,subject:o,text:s,isSample:eh(e)}}
async function oh(e,t){let n=[]
;for(let r=0
,i=0
;r<nh&&t();r+=1){let t=await C(`GET /v1/sessions/{session}/events`,{path:{session:e},query:{from:i,limit:th,wait:0}})
;if(n.push(...t.events),!t.more||ah(n).text)break;i=t.next
}return ah(n)}
var sh=[]
;function ch(e,t){let n=(sh.length<rh?Promise.resolve():sh.shift()??Promise.resolve()).then(()=>er(()=>oh(e,t))).catch(()=>null)
;return sh.push(n),n}
export{N as $,cs as A,ao as B,rl as C,ec as D,ic as E,ns as F,B as G,oo as H,ts as I,L as J,ia as K,es as L,W as M,os as N,us as O,rs as P,ea as Q,lo as R,K as S,dc as T,H as U,so as V,V as W,P as X,di as Y,ui as Z,rd as _,lm as a,li as at,Y as b,of as c,nf as d,F as et,dd as f,cd as g,Q as h,dm as i,na as it,ls as j,ds as k,$ as l,sd as m,ah as n,ra as nt,am as o,ci as ot,ed as p,R as q,eh as r,ta as rt,cm as s,si as st,ch as t,I as tt,sf as u,uu as v,nl as w,G as x,X as y,io as z};