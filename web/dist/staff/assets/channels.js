const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./actions-ActionLine.js`,`./shared.js`,`./shared.css`,`./talk.js`,`./macros.js`,`./talk.css`,`./RunDetails.js`,`./runs.js`,`./Values.js`,`./Values.css`,`./cards-Card.js`,`./Card.css`]))=>i.map(i=>d[i])
;import{$t as e,Br as o,Bt as l,Ct as f,D as i,Dr as a,Dt as t,En as s,Er as c,Fr as n,Ir as u,Jr as d,Jt as r,Kn as p,Kr as m,Mt as h,Nt as g,Ot as _,Pn as v,Pr as y,Qr as ee,R as te,Tn as ne,Tr as re,Tt as ie,U as ae,Vn as b,Vt as oe,Wr as x,X as se,Xn as ce,Xr as S,Yr as C,Zr as le,_n as ue,_r as w,at,br as et,cn as T,dr,dt,ei as E,en,fr as ot,ft as D,gn as de,it,jr as st,jt as O,kr as ct,kt as lt,nn,nt,pr as rt,qn as tn,qr as ut,ri,sr,ti as k,tt,vt as N,wn as j,wr as sn,yn as M,yt as cn,z as ln}from"./shared.js";import{A,I as un,P as dn,R as er,S as tr,U as nr,_ as rr,b as ir,c as ar,g as or,i as an,j as cr,m as lr,o as ur,p as on,v as ei,x as ti,y as ni,z as rn}from"./talk.js";var ii=new Map([[`whatsapp`,e],[`twilio`,T],[`smpp`,T],[`sms`,T],[`email`,r],[`telegram`,en],[`instagram`,t]])
,ai=e=>ii.get(e)??ie
;function oi({channel:e,...t}){let n=e?ai(j(e)?.kind??e):ue
;return M(n,{...t})}
function si({channel:e,bare:t}){if(!e)return null;let n=ne(e)
;return M(`span`,{class:`channel-badge`,title:n,children:[!t&&M(oi,{channel:e,size:`small`}),M(`span`,{class:`cut`,dir:`auto`,children:n})]})}
var ci=`customer.subject`
,P=`system.cc`
,li=`staff.email_cc`
,ui=`system.asked_by`
,F=`system.written_to`
,di=`system.spam_suspected`
,I=(e=``)=>e.split(/[\s,;<>"]+/).filter(t=>e.includes(`<`)?t.includes(`@`):t)
,ea=e=>/^[^@<>()[\]:"*\\]+@[\p{L}\p{N}-]+(\.[\p{L}\p{N}-]+)+$/u.test(e)
,ta=e=>e.startsWith(`unverified:`)
,na=e=>e.replace(/^(unverified:)?(service=.*:)?/,``)
,L={"status.sending":`Sending`,"status.retrying":`Not sent yet, retrying`,"status.sent":`Sent`,"status.delivered":`Delivered`,"status.read":`Read`,"status.skipped":`Not sent`,"status.failed":`Failed`,"status.duplicated":`Possibly sent twice`,"status.fallback":`Simplified for this channel`,"status.final":`This channel does not report delivery or reading, so Sent is the final status.`,"status.code":`Provider code: {code}`,"status.resend":`Resend`,"status.cancel":`Cancel sending`,"reason.unavailable":`The provider is unavailable.`,"reason.rate_limited":`The provider's rate limit was reached.`,"reason.credentials":`The provider rejected our account. Tell an administrator.`,"reason.timeout":`The provider did not confirm the message, but it may have arrived.`,"reason.reply_window_closed":`The reply window was closed.`,"reason.quota_exceeded":`No messages were left until the customer writes again.`,"reason.opted_out":`The customer has opted out.`,"reason.unreachable":`The customer cannot be reached at this address.`,"reason.unsupported":`The channel cannot carry this content.`,"reason.template":`The provider rejected the template or its values.`,"reason.rejected":`The provider rejected the message.`,"reason.expired":`It could not be sent in time.`,"reason.unconfigured":`The channel is no longer configured.`,"reason.automatic_limit":`Automatic messages to this address are paused to prevent a loop.`,"reason.cancelled":`It was canceled or no longer needed.`,"message.edited":`Edited`,"message.unsent":`The customer unsent this message`,"message.retracted":`Retracted`,"message.retract":`Retract`,"message.retractSure":`Retract this message?`,"message.redact":`Redact`,"redact.title":`Redact a message`,"redact.titleField":`Redact a text`,"redact.wholeField":`Redact whole text`,"redact.data":`Redact customer data`,"redact.select":`Select the text to remove, or select nothing to remove all of it`,"redact.result":`Result`,"redact.selection":`Redact selection`,"redact.whole":`Redact whole message`,"redact.versions":`The message was edited. Its earlier versions are redacted completely.`,"redact.warning":`This cannot be undone. Copies that were already sent to other systems stay there.`,"message.reply":`Reply with a quote`,"message.reaction":`Reaction:`,"message.template":`Template: {name}`,"message.fromApp":`Sent from the {app} app`,"message.fromOtherApp":`Sent from another app`,"quote.label":`In reply to`,"quote.missing":`An earlier message`,"quote.drop":`Remove the quote`,"file.unnamed":`File`,"file.pending":`Receiving the file`,"file.failed.unavailable":`The file could not be downloaded. Ask the customer to send it again.`,"file.failed.too_large":`The file is too large and was not stored.`,"file.failed.type":`Files of this type are not accepted.`,"file.failed.infected":`The virus scanner rejected the file.`,"file.failed.not_allowed":`This conversation accepts no more files.`,"file.unplayable":`This browser cannot play the recording. Download it to listen.`,"event.optedOut":`The customer opted out of messages on this channel`,"event.optedIn":`The customer accepts messages again`,"event.entry":`The customer came from: {entry}`,"event.emailed":`Unread messages were emailed to the customer`,"event.emailDelayed":`The email to the customer is delayed and will be retried`,"event.emailBounced":`The mail server rejected the customer's email address`,"event.emailFailed":`Unread messages could not be emailed to the customer`,"window.days":`{count} days left to reply`,"window.hours":`{count} h left to reply`,"window.minutes":`{count} min left to reply`,"window.quota":`{left} of {limit} messages left`,"closed.window":`The reply window is closed.`,"closed.quota":`No messages are left.`,"closed.optedOut":`The customer has opted out. Nothing can be sent on this channel until they opt in again.`,"closed.useTemplate":`Until the customer writes, you can only send a template. Your draft is kept.`,"closed.wait":`You can reply when the customer writes again. Your draft is kept.`,"sms.segments":{one:`{count} SMS segment`,other:`{count} SMS segments`},"sms.ucs2":`{character} forces UCS-2, which has shorter segments`,"fallback.menu":`This channel shows the choices as a numbered menu:`,"fallback.cards":`This channel sends the cards one by one:`,"fallback.link":`This channel shows the link as text:`,"fallback.form":`This channel has no forms, and sends only the text:`,"fallback.markup":`WhatsApp receives the formatting in its own notation:`,"fallback.plain":`This channel has no formatting, and sends:`,"fallback.file":`This channel sends the file as a link.`,"template.open":`Template`,"template.choose":`Choose a template`,"template.title":`Send a template`,"template.value":`Value {number}`,"template.preview":`Preview`,"template.send":`Send template`,"new.title":`New message`,"new.channel":`Channel`,"new.phone":`Phone number`,"email.to":`To: {address}`,"email.cc":`Cc recipients will not get your reply: {addresses}`,"email.unverified":`Unverified sender: someone else may have used this address.`,"email.forwardUndone":`Your draft is back under Forward by email.`,"email.undone":`Your email is back in the reply.`,unconfirmed:`This message was not confirmed. Send it again unchanged, and it will go out only once.`,"email.tooMuch":`This email has more formatting than can be sent. Remove some of it.`,"email.hint":`Write an email. Alt+Enter sends it.`,"email.by":`By email`,"card.to":`To`,"card.cc":`Cc`,"card.bcc":`Bcc`,"card.internal":`Only staff can see this email.`,"card.masked":`A part of this email is masked, such as an IBAN, and the recipient cannot read it either. To send your own account number, ask an admin to add it to the masks as an exception.`,"card.redacted":`A part of this email was redacted after it was sent. The recipient has the original.`,"card.hidden":`A part of this email is masked or redacted. If it was redacted after sending, the recipient has the original.`,"card.automatic":`Automatic email`,"card.automaticSkipped":`Automatic email, not sent`,"card.frame":`Content of the email`,"card.text":`Show as text`,"card.formatted":`Show formatted`,"card.picture":`Picture`,"card.pictures":`Show pictures`,"card.picturesHint":`Loads pictures from the internet. The sender can then tell that you opened the email.`,"card.why.too_large":`Shown as text, because the formatted version is too large.`,"card.why.sensitive":`Shown as text, because it may contain sensitive data.`,"card.why.account":`Shown as text, because it may contain a sign-in link.`,"card.why.differs":`Shown as text, because the formatted version is incomplete.`,"card.why.redacted":`Shown as text, because this conversation was redacted.`,"card.why.unavailable":`Shown as text, because the formatted version is unavailable.`,"email.unfold":`Show quoted text`,"email.fold":`Hide quoted text`,"email.writtenTo":`Sent to {address}`,"email.addCc":`Add an address`,"email.add":`Add {address}`,"email.remove":`Remove {address}`,"email.badCc":`Cc and Bcc take up to ten addresses together, such as ann@example.com.`,"email.forward":`Forward by email`,"email.spam":`Possible spam`,"email.spamWhy":`The mail server marked the latest email as spam, so it got no automatic reply.`,"email.forwarded":`Forwarded by email`,"linked.merged_from":`Merged: {subject}`,"linked.forward_answered":`Forward, not visible to the customer: {subject}`,"linked.reopens":`Before reopening`,"linked.unreadable":`A linked conversation was erased, or you may not read it.`,"email.source":`Original conversation`,"email.copy":`Latest forward`,"redact.forwarded":`Messages were forwarded. The stored copies are redacted too, but not the sent emails.`,"new.to":`To`,"new.subject":`Subject`,"new.include":`Messages and files to include`,"new.openSubject":`This person already has an open conversation with this subject.`,"new.badAddress":`Enter one recipient's address, such as ann@example.com.`,"new.badSelection":`Select 1 to 100 messages or files.`,"new.address":`Address`,"new.name":`Customer's name`,"new.optional":`optional`,"new.kind":`Send`,"new.text":`Text`,"new.message":`Message`,"new.needsWindow":`This channel accepts text only if the customer has written recently.`,"new.send":`Send`,"new.open":`This customer already has an open conversation on this channel.`,"new.blocked":`This customer is blocked. Unblock them first.`,"block.open":`Block`,"block.title":`Block {name}?`,"block.channel":`This ends the conversation. New messages from this address are dropped until the block expires.`,"block.web":`This ends the conversation. New chats of this contact close at once until the block expires.`,"block.for":`Duration`,"block.days":{one:`{count} day`,other:`{count} days`},"block.until":`Blocked until {time}`,"block.lift":`Unblock`}
,R=n(L,{de:()=>y(()=>import(`./channels-de.js`),[],import.meta.url)})
;function ra({channel:e,data:t,children:n}){let r=e?.kind===`email`?e.address:``
,i=t[P]
,a=e?.forwarded_from??t[`system.continues`]
;return M(`div`,{class:`channel-status email-header`,children:[r&&M(`span`,{class:`cut`,children:R(`email.to`,{address:u(na(r))})}),a&&M(`a`,{href:ae({open:a}),children:R(`email.source`)}),t[`system.forwarded_to`]&&M(`a`,{href:ae({open:t[`system.forwarded_to`]}),children:R(`email.copy`)}),ta(r)&&M(`span`,{class:`caution`,children:R(`email.unverified`)}),n,i&&!e?.cc&&M(`span`,{class:`caution cut`,title:i,children:R(`email.cc`,{addresses:u(i)})})]})}
var z=e=>e.filter(e=>e?.trim()).join(`
`)
;function B(e,t,n){let r=t?.items[0]
;if(!t||!r)return null;switch(t.type){case`quick_replies`:case`list`:case`time`:return ia(t,n)?null:{kind:`menu`,text:z([nr(e,t),oa(t.items)])};case`cards`:return aa(t,n)?null:{kind:`cards`,text:sa(nr(e,t),t)};case`link`:return n.link&&r.url?null:ca(e,r);case`media`:return r.file||la(r.url)&&n.files.length>0?null:ca(e,r);case`form`:return n.forms?null:{kind:`form`,text:e}}}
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
;function V(e,t){return t===`open`||t===`email`?e:(rn(),er(e,t===`whatsapp`?`whatsapp`:`plain`))}
var ua=/[\n\r -Z_a-z£¥èéùìòÇØøÅåΔΦΓΛΩΠΨΣΘΞÆæßÉ¤¡ÄÖÑÜ§¿äöñüà]/
,da=/[\f^{}\\[~\]|€]/
,eo=e=>Intl.Segmenter?Array.from(new Intl.Segmenter().segment(e),({segment:e})=>e):[...e]
,H=e=>e===`twilio`||e===`smpp`
;function to({obstacle:e,onTemplate:t}){let n=e===`optedOut`
;return M(`div`,{class:`channel-notice`,role:`status`,children:[M(n?de:O,{}),M(`p`,{children:n?R(`closed.optedOut`):M(k,{children:[M(`b`,{children:R(`closed.${e}`)}),` `,R(t?`closed.useTemplate`:`closed.wait`)]})}),!n&&t&&M(N,{small:!0,onClick:t,children:R(`template.choose`)})]})}
function no({channel:e,text:t,content:n}){let{window:r,quota:i,kind:a,capabilities:o}=e
,s=V(t,a)
,l=r?.closes_at
,u=l&&function(e,t){let n=Math.floor((Date.parse(e)-t)/6e4)
;return n>=2880?{unit:`days`,count:Math.floor(n/1440)}:n>=60?{unit:`hours`,count:Math.floor(n/60)}:{unit:`minutes`,count:Math.max(1,n)}}(l,se.value)
;return M(`p`,{class:`channel-status`,children:[l&&u&&M(`span`,{class:u.unit===`minutes`?`running-out`:``,title:c(l),children:R(`window.${u.unit}`,{count:u.count})}),i&&M(`span`,{class:i.left<=1?`running-out`:``,children:R(`window.quota`,i)}),H(a)&&M(ro,{text:(o&&B(s,n,o)?.text)??s})]})}
function ro({text:e}){if(!e.trim())return null;let{segments:t,ucs2Character:n}=function(e){let t=e.normalize(`NFC`)
,n=[...t].find(e=>!ua.test(e)&&!da.test(e))
,[r,i]=n?[70,67]:[160,153]
,a=e=>e.length+(n?0:[...e].filter(e=>da.test(e)).length)
;if(a(t)<=r)return{segments:1,ucs2Character:n};let[o,s]=[1,0]
;for(let e
 of eo(t).flatMap(e=>a(e)>i?[...e]:[e]))s+a(e)>i&&([o,s]=[o+1,0]),s+=a(e);
return{segments:o,ucs2Character:n}}(e.trim())
;return M(k,{children:[M(`span`,{children:R(`sms.segments`,{count:t})}),n&&M(`span`,{children:R(`sms.ucs2`,{character:u(function(e){let t=`U+${(e.codePointAt(0)??0).toString(16).toUpperCase().padStart(4,`0`)}`
;return/[\p{C}\p{Z}\p{M}]/u.test(e)?t:`${e} (${t})`}(n))})})]})}
function io({channel:e,text:t,content:n,hasFile:r}){let{capabilities:i,kind:a}=e
,o=V(t,a)
,s=o===t?null:{kind:a===`whatsapp`?`markup`:`plain`,text:o}
,c=(i&&B(o,n,i))??s
;return M(k,{children:[c&&M(`figure`,{class:`channel-preview`,children:[M(`figcaption`,{children:R(`fallback.${c.kind}`)}),M(`p`,{dir:`auto`,tabIndex:0,children:c.text})]}),r&&i?.files.length===0&&M(`p`,{class:`channel-status`,children:R(`fallback.file`)})]})}
var ao=/\{\{\s*(\d+)\s*\}\}/g
,oo=e=>Math.max(0,...Array.from(e.matchAll(ao),([,e])=>Number(e)))
,so=(e,t)=>e.replace(ao,(e,n)=>t[Number(n)-1]?.trim().replace(/\s+/g,` `)||e)
;function co(e,t){let n=e.split(/\{\{\s*nick\s*\}\}/)
;return n.some(e=>/\{[{%]/.test(e))?``:n.join(t)}
var lo=e=>({template:String(e.get(`template`)),values:e.getAll(`value`).map(String)})
;function uo({templates:e}){let t=o(``)
,n=o({})
,r=e.find(e=>e.key===t.value)??e[0]
;if(!r)return null;let i=e=>`${r.key} ${e}`
,s=r.values.map((e,t)=>n.value[i(t)]??e)
;return M(k,{children:[M(cn,{name:`template`,label:R(`template.open`),value:r.key,choices:e.map(e=>({value:e.key,label:`${w(e.key)} (${a(e.language.replace(`_`,`-`))})`})),onChange:({currentTarget:e})=>t.value=e.value}),s.map((e,t)=>M(cn,{name:`value`,label:R(`template.value`,{number:t+1}),value:e,required:!0,autocomplete:`off`,onInput:({currentTarget:e})=>n.value={...n.value,[i(t)]:e.value}},i(t))),M(`figure`,{class:`channel-preview`,children:[M(`figcaption`,{children:R(`template.preview`)}),M(`p`,{dir:`auto`,children:so(r.text,s)})]})]})}
function es({templates:e,onSend:t,onClose:n}){return M(D,{title:R(`template.title`),action:R(`template.send`),onSubmit:e=>{t(lo(e)),n()
},onClose:n,children:M(uo,{templates:e})})}
var ts=[1,7,30,90,365]
,ns=7
;function rs({session:e,name:t,isOnChannel:n,revision:r}){let i={session:e}
,a=at(()=>b(`GET /v1/sessions/{session}/block`,{path:i}),e,r)
,s=o(!1)
,{busy:l,error:d,run:p}=it()
,m=e=>p(async()=>{let t=await e()
;a.cancel(),a.data.value=t,s.value=!1
})
,h=e=>()=>{d.value=``,s.value=e
}
,g=e=>m(()=>ce(`PUT /v1/sessions/{session}/block`,{path:i,body:{for:`${e.get(`days`)}d`}}))
,_=()=>m(()=>ce(`DELETE /v1/sessions/{session}/block`,{path:i}))
;if(!a.data.value)return null;let{until:v}=a.data.value
;return M(k,{children:[M(`div`,{class:v?`block-control blocked`:`block-control`,children:[v&&M(`span`,{class:`grow`,title:c(v),children:R(`block.until`,{time:sn(v)})}),M(N,{small:!0,...v?{}:{bare:!0,icon:f},onClick:v?_:h(!0),children:R(v?`block.lift`:`block.open`)})]}),s.value?M(D,{title:R(`block.title`,{name:u(t)}),action:R(`block.open`),disabled:l.value,error:d.value,onSubmit:g,onClose:h(!1),children:[M(`p`,{children:R(n?`block.channel`:`block.web`)}),M(is,{})]}):M(dt,{text:d.value})]})}
function is(){let e=o(String(ns))
;return M(cn,{name:`days`,label:R(`block.for`),value:e.value,choices:ts.map(e=>({value:String(e),label:R(`block.days`,{count:e})})),onChange:({currentTarget:t})=>e.value=t.value})}
var U=({channel:e},{identifiers:t})=>t.find(({kind:t,scope:n})=>t===`channel`&&n===e)?.value
,as=({kind:e,can_start:t})=>e===`email`&&t
,os=(e=[],t)=>e.filter(e=>t.forward?as(e):e.can_start||U(e,t))
;function ss(e,t){let n=t.identifiers.filter(({kind:t})=>t===(e.kind===`email`?`email`:`phone`))
;return U(e,t)??(n.find(({verified:e})=>e)??n[0])?.value??``}
var W=({kind:e})=>e===`whatsapp`||H(e)
,cs=(e,t)=>e.find(({channel:e})=>e===t.channel)??e.find(e=>W(e)&&ss(e,t))??e.find(e=>U(e,t))??e.find(W)??e[0]
;function ls({recipient:e,onOpen:t}){return os(s.value?.channels,e).length===0?null:M(N,{small:!0,icon:ie,onClick:()=>t(e),children:R(`new.title`)})}
function us(e,{from:t,to:n}){if(t>=n)return[];let r=(e.codePointAt(t-1)??0)>65535
;return[{start:[...e.slice(0,t)].length-Number(r),end:[...e.slice(0,n)].length}]}
function ds(e,t){let n=[]
;for(let r=e.indexOf(t)
;r>=0;r=e.indexOf(t,r+1))n.push(r);
return n}
var ec=m(0)
,tc=e=>e instanceof te&&(tn.value||p.value)
;function nc(e,t=``){let n=getSelection()
;if(!n?.rangeCount)return null;let r=n.getRangeAt(0)
,i=[...e?.querySelectorAll(`.message .text`)??[]].find(e=>e.contains(r.commonAncestorContainer))
;if(!i)return null;let a=new Range
;return a.setStart(i,0),a.setEnd(r.startContainer,r.startOffset),{before:t+a.toString(),text:r.toString()}}
async function rc(e,{versions:t,field:n},r){let i=n?{field:n}:{}
;for(let n
 of t){let a=n===t.at(-1)?r:[]
,o={session:e.session,seq:n}
;await b(`POST /v1/sessions/{session}/messages/{seq}/redact`,{path:o,body:a.length?{...i,ranges:a}:i}),e.showRedaction({...i,of:n,ranges:a}),ec.value+=1
}}
function ic({model:e,message:t,onClose:n}){let{versions:r,text:i,selected:a}=t
,s=ee()
,c=S(null)
,l=o(function(e,t){if(!t?.text)return{from:0,to:0};let{before:n,text:r}=t
,i=ds(n+r,r).length-1
,a=ds(e,r)[i]
;return a===void 0?{from:0,to:0}:{from:a,to:a+r.length}}(i,a))
,{busy:u,error:d,run:f}=it()
,p=i.replaceAll(`\r`,` `)
;le(()=>{c.current?.focus(),c.current?.setSelectionRange(l.peek().from,l.peek().to)
},[]);
let m=({currentTarget:e})=>{l.value={from:e.selectionStart,to:e.selectionEnd}
}
,h=e.events.value.some(e=>e.type===`data`&&e.set[`system.forwarded_to`])
,g=us(i,l.value)
;return M(D,{title:R(t.field?`redact.titleField`:`redact.title`),action:R(g.length?`redact.selection`:t.field?`redact.wholeField`:`redact.whole`),disabled:u.value,error:d.value,onSubmit:()=>void f(()=>rc(e,t,g).then(n)),onClose:n,children:[M(`div`,{class:`labelled`,children:[M(`label`,{class:`label`,for:s,children:R(`redact.select`)}),M(`textarea`,{id:s,ref:c,class:`field`,rows:4,dir:`auto`,inputMode:`none`,spellcheck:!1,"aria-readonly":`true`,value:p,onBeforeInput:e=>e.preventDefault(),onInput:({currentTarget:e})=>e.value=p,onSelect:m,onKeyUp:m,onClick:m})]}),M(`div`,{class:`labelled`,children:[M(`span`,{class:`label`,children:R(`redact.result`)}),M(`p`,{class:`redacted-preview`,dir:`auto`,children:rt(i,g)})]}),r.length>1&&!t.field&&M(`p`,{children:R(`redact.versions`)}),h&&M(`p`,{children:R(`redact.forwarded`)}),M(`p`,{class:`soft`,children:R(`redact.warning`)})]})}
function ac(e,{edits:t=[],caption:n,file:r}={}){let i=(t,n)=>n?{versions:[e.seq],text:n,field:t}:null
;return e.type===`message`||e.type===`note`?{versions:[e.seq,...t],text:e.text}:n?{versions:t,text:n}:e.type===`consult_requested`?i(`note`,e.note):e.type===`attachment_pending`?r?{versions:[...e.name?[e.seq]:[],r.seq],text:r.name,field:`name`}:i(`name`,e.name):e.type===`notice`?e.kind===`url`?i(`url`,e.url):e.kind===`file`?i(`name`,e.name):null:null}
function oc({model:e}){let t=o(null)
;if(!tc(e))return null;let n=function(e){let t=(e,t,n={})=>Object.entries(n).map(([n,r])=>({versions:[e],text:r,field:t+n}))
;return e.flatMap(e=>{let{seq:n}=e
;return e.type===`created`?[...t(n,`contact.`,e.contact),...t(n,`data.`,e.data)]:e.type===`joined`&&e.party.role===`customer`?t(n,``,{nick:e.party.nick}):e.type===`notice`&&e.kind===`nick`?t(n,``,{nick:e.nick}):e.type===`action`&&e.step===`ended`?t(n,``,{result:e.result}):e.type===`action`&&e.step===`proposed`?[...t(n,``,{arguments:e.arguments}),...t(n,`bound.`,e.bound)]:`cc`in e&&e.cc?t(n,``,{cc:e.cc.join(`, `)}):e.type===`data`?t(n,`data.`,e.set):[]}).filter(({text:e})=>/[^*]/.test(e))}(e.events.value)
;return M(k,{children:[n.length>0&&M(i,{label:R(`redact.data`),icon:l,children:M(`div`,{class:`redact-values`,children:n.map(e=>M(N,{bare:!0,onClick:()=>t.value=e,children:M(`span`,{class:`cut`,children:[e.field===`nick`?R(`new.name`):or(e.field.replace(/^\w+\./,``)),`:`,` `,M(`bdi`,{children:e.text})]})},`${e.versions} ${e.field}`))})}),t.value&&M(ic,{model:e,message:{...t.value,selected:null},onClose:()=>t.value=null})]})}
var G=([e])=>e?.type===`created`&&e.channel||``
,K=e=>b(`GET /v1/sessions/{session}/channel`,{path:{session:e}})
,sc=[`attachment_pending`,`reaction`,`opt_out_changed`,`resend_requested`]
,cc=new WeakMap
;function lc(e){let{session:t,events:n,outbox:r}=e
,i=cc.get(e)??new nt(()=>K(t))
;cc.set(e,i);
let a=G(n.value)
,o=n.value.findLast(e=>A(e)!==null||sc.includes(e.type))
,s=r.value.findLast(({state:e})=>e===`refused`)
,c=a!==``&&!i.data.value&&!i.problem.value
,l=S(``)
;return a&&!(c&&l.current)&&(l.current=`${o?.seq} ${s?.n}`),E(()=>(a&&i.load(),()=>i.cancel()),[i,a,l.current]),c?void 0:i.data.value}
var uc=e=>ut(()=>x(()=>(function(e,t){if(!e)return null;let{window:n,quota:r,opted_out:i}=e
;return i?`optedOut`:n?!n.closes_at||Date.parse(n.closes_at)<=t?`window`:r?.left===0?`quota`:n.open?null:`window`:null})(e,se.value)),[e]).value
;function dc(e){let t=new Map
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
}else o.type===`reaction`?r(a(o.of),{reactions:el(n.get(a(o.of)),o)}):o.type===`attachment_failed`?r(o.of,{failure:o.why}):o.type===`notice`&&o.kind===`file`&&o.attachment!==void 0?(i.set(o.seq,o.attachment),r(o.attachment,{file:o})):(o.type===`file_gone`&&r(a(o.of),{isGone:!0}),t.set(o.seq,o));
return{events:[...t.values()].sort((e,t)=>e.seq-t.seq),bySeq:t,amendments:n}}
function el(e,{by:t,emoji:n}){let r=new Map(e?.reactions)
;return n?r.set(t,n):r.delete(t),r}
var q=[void 0,`sent`,`delivered`,`read`]
,J=(e,t)=>e&&q.indexOf(e)>q.indexOf(t)?e:t
;function tl(e,t){let n=e.type===`message`||e.type===`notice`&&(e.kind===`url`||e.kind===`file`)
,r=`external`in e&&e.external||`attachment`in e&&e.attachment!==void 0
,i=typeof e.audience==`object`?e.audience.only===t:e.audience===`all`
;return n&&i&&!r&&e.by!==t}
function nl(e,t){let{outcome:n,more:r,reason:i,code:a}=t
,o={...e,duplicated:e.duplicated||t.possibly_duplicated,fallback:e.fallback||t.fallback}
,s=n===`sent`?J(e.reached,`sent`):e.reached
;if(e.status===`failed`)return{...o,reached:s};let c=s!==void 0||o.duplicated||e.reason===`timeout`
;if(n===`skipped`&&c)return{...o,status:`skipped`,reason:`timeout`};let l={sent:r?`sending`:J(s,`sent`),unknown:`sending`,retrying:`retrying`,failed:`failed`,skipped:`skipped`}
;return{...o,status:l[n]??e.status,reached:s,reason:i,code:a}}
function rl(e,t){let{of:n,status:r,reason:i,code:a}=t
,o=e.get(n)
;if(o){if(r===`failed`)e.set(n,{...o,status:r,reason:i,code:a});
else if(e.set(n,il(o,r)),t.up_to)for(let[t,n]
of e)n.position<o.position&&(n.status===`sent`||n.status===`delivered`)&&e.set(t,il(n,r))
}}
function il(e,t){let n=J(e.reached,t)
;return(e.status===`failed`||e.status===`skipped`?!e.reached:q.some(t=>t===e.status))?{...e,status:n,reached:n,reason:void 0,code:void 0}:{...e,reached:n}}
var al=new WeakMap
;function Y(e){let t=al.get(e)??x(()=>{let{value:t}=e.events
,n=t[0]?.type===`created`?t[0].service:``
,r=G(t)
,i=!!r&&(j(r)?.kind===`email`||t.some(e=>e.type===`message`&&e.email))
;return{...dc(t),channel:r,isEmail:i,service:n,deliveries:function(e){let t=new Map
,n
;for(let r
 of e){if(r.type===`delivery_target_added`&&r.kind===`channel`&&(n=r),!n||(tl(r,n.party)&&t.set(r.seq,{status:`sending`,position:r.seq}),!(`target`in r&&`of`in r)||r.target!==n.target))continue;let e=t.get(r.of)
;r.type===`resend_requested`&&t.set(r.of,{status:`sending`,position:r.seq}),r.type===`delivery_recorded`&&e&&t.set(r.of,nl(e,r)),r.type===`delivery_status`&&rl(t,r)
}let r=[...t.values()].find(({status:e})=>e===`retrying`)
;for(let e
 of t.values())r&&e.status===`sending`&&e.position>r.position&&(e.isBlocked=!0);
return t}(t)}})
;return al.set(e,t),t}
var ol=[`referral_title`,`referral_text`,`referral_ref`,`intent`,`group`,`referral_type`,`referral_id`]
,sl=[P,F,li,di,ui,`system.sent_by`]
,cl=[`joined`,`left`,`away`,`back`,`idle_alert`,`closed`]
,ll=[ci,lr]
;function ul(e,t){if(Y(t).peek().isEmail&&!function(e){return e.type===`data`?!ll.some(t=>t in e.set||e.removed?.includes(t)):!cl.includes(e.type)&&(e.type!==`notice`||e.kind!==`nick`)}(e))return null;switch(e.type){case`message_deleted`:return R(`message.unsent`);case`attachment_pending`:return e.name||R(`file.unnamed`);case`data`:{if(e.set[`system.forwarded_to`])return R(`email.forwarded`);if(sl.some(t=>t in e.set||e.removed?.includes(t)))return null;let t=ol.flatMap(t=>e.set[`system.${t}`]??[]).slice(0,2)
;return t.length>0?R(`event.entry`,{entry:t.map(u).join(` · `)}):void 0}case`opt_out_changed`:return R(e.opted_out?`event.optedOut`:`event.optedIn`);case`delivery_recorded`:{let n=t.events.peek().find(t=>t.type===`delivery_target_added`&&t.target===e.target)
;return n?.type!==`delivery_target_added`||n.kind!==`email`?null:e.outcome===`sent`?R(`event.emailed`):e.outcome===`retrying`?R(`event.emailDelayed`):e.reason===`unreachable`?R(`event.emailBounced`):e.outcome===`failed`?R(`event.emailFailed`):null}case`attachment_failed`:case`delivery_status`:case`delivery_target_added`:case`delivery_target_removed`:case`message_edited`:case`message_redacted`:case`reaction`:case`resend_requested`:case`superseded`:return null;default:e.type
}}
var dl=new Map([[`whatsapp`,`WhatsApp`],[`messenger`,`Messenger`],[`instagram`,`Instagram`],[`x`,`X`]])
;function X(e,t){if(!(`external`in e&&e.external))return ur(e,t);let n=dl.get(j(Y(t).peek().channel)?.kind)
;return n?R(`message.fromApp`,{app:n}):R(`message.fromOtherApp`)}
var eu=16
,Z=new Map
;function tu(e,t){let n=`${e} ${t}`
,r=Z.get(n)??an(e,t).finally(()=>Z.delete(n))
;return Z.set(n,r),r}
async function nu(e,t){let n=e.files?.through||(tn.peek()?``:e.session)
;for(let r=e
,i=0
;i<eu;i+=1){let[e]=r.events.peek()
,i=e?.type===`created`&&e.reopens
;if(!i)break;r=await tu(i,n).catch(e=>{if(n&&e instanceof dr&&!e.retryable)return tu(i,``);throw e});
let a=r.events.peek().find(e=>e.id===t)
;if(a)return{model:r,seq:a.type===`delivery_recorded`?a.of:a.seq}}return null}
function ru({model:e,seq:t}){let{bySeq:n,amendments:r}=Y(e).value
,i=n.get(t)
,a=i?.type===`attachment_pending`?r.get(t)?.file??i:i
,o=e.party(i?.by)
;return M(`blockquote`,{class:`quote`,children:[M(`span`,{class:`unseen`,children:[R(`quote.label`),` `]}),o?.nick&&M(`b`,{children:dn(o)}),M(`span`,{class:`cut`,dir:`auto`,children:(a&&(A(a)??ul(a,e)))??R(`quote.missing`)})]})}
function iu({model:e,id:t}){let{data:n}=at(()=>nu(e,t),`${e.session} ${t}`)
;return M(ru,{...n.value??{model:e,seq:0}})}
var au=/^Email from (\S+)( \(not verified\))?\n\n/
,ou=6e4
,Q=e=>`envelope`in e?e.envelope:void 0
,su=e=>e.kind===`message`||e.kind===`file`||e.kind===`line`&&e.event.type===`attachment_pending`
,cu=(e,t)=>e.type===`note`||e.audience!==`all`||t.party(e.by)?.role===`customer`
;function lu(e,t){if(Q(e)||e.type===`message`&&e.email)return!0;let n=e.by===void 0&&!e.by_staff&&!e.by_integration
;return e.type===`note`?n&&au.test(e.text):e.audience===`all`&&Y(t).peek().isEmail}
function uu(e,t,n){let[{event:r}]=e
,i=Q(r)
;if(i||Q(t))return t.seq<r.seq+(i?.parts??0);let a=t.by===r.by&&t.by_staff===r.by_staff&&t.audience===r.audience
;if(cu(r,n))return a&&t.at===r.at&&t.seq===r.seq+e.length;let o=({seq:e})=>Y(n).peek().deliveries.get(e)?.status===`sent`
;return a&&o(r)&&o(t)&&Date.parse(t.at)-Date.parse(r.at)<ou}
function du(e,t){let n=t=>`of`in t&&e.some(({seq:e})=>e===t.of)
,r=t.find(e=>e.type===`message_redacted`&&n(e))
,i=t.find(e=>e.type===`delivery_recorded`&&e.outcome===`sent`&&n(e))
;if(r)return i&&i.seq<r.seq?`redacted`:`hidden`;if(e.some(e=>`masked`in e))return t.some(({type:e})=>e===`stopped`)?`hidden`:`masked`}
function ed(e,t){let n={}
;for(let r
 of e.events.peek()){if(t&&r.at>t)break;if(r.type===`created`&&Object.assign(n,r.data),r.type===`data`){Object.assign(n,r.set);
for(let e
 of r.removed??[])delete n[e]
}}return n}
function td(e,t){let n=Q(e)
;if(n)return n;let r={from:``,from_name:``,to:[],cc:[],bcc:[],subject:``}
;if(e.type===`note`)return{...r,from:au.exec(e.text)?.[1]??``};let i=ed(t,e.at)
,a=i[`customer.subject`]??``
;return cu(e,t)?{...r,subject:a,to:I(i[F]),cc:I(i[P])}:{...r,subject:a,cc:`cc`in e&&e.cc||[]}}
function nd({event:e,failure:t}){let n=t&&(`file.failed.${t}`in L?t:`unavailable`)
;return M(k,{children:[M(`p`,{class:`row`,children:[M(oe,{size:`large`}),M(`span`,{class:`cut`,dir:`auto`,children:e.name||R(`file.unnamed`)}),e.bytes!==void 0&&M(`span`,{class:`soft`,children:st(e.bytes)})]}),M(`p`,{class:`small-text ${n?`trouble`:`soft`}`,children:R(n?`file.failed.${n}`:`file.pending`)})]})}
function rd({model:e,seq:t,name:n}){let r=o(``)
,i=o(!1)
,a=S(null)
,s=n=>e.files?.link(t,n).then(e=>r.value=e.playable?`${e.url}${n?`#${Date.now()}`:``}`:``,()=>r.value=``)
;return E(()=>void s(!1),[t]),i.value?M(`p`,{class:`small-text soft`,children:R(`file.unplayable`)}):r.value?M(`audio`,{controls:!0,preload:`metadata`,src:r.value,"aria-label":n,onError:({currentTarget:e})=>{i.value=a.current!==null,a.current={time:e.currentTime,wasPlaying:!e.paused},i.value||s(!0)
},onLoadedData:({currentTarget:e})=>{let t=a.current
;a.current=null,t&&(e.currentTime=t.time),t?.wasPlaying&&e.play().catch(()=>{})
}}):null}
var id=e=>cr(e)!==e.text
,ad=e=>e.type===`message`&&e.new_text?[...e.text].slice(0,e.new_text.start).join(``):``
;function od({isUnfolded:e}){return M(N,{bare:!0,small:!0,class:`quote-toggle`,"aria-expanded":e.value,onClick:()=>e.value=!e.value,children:R(e.value?`email.fold`:`email.unfold`)})}
var sd={sending:O,retrying:O,sent:_,delivered:lt,read:lt,skipped:h,failed:de}
;function cd({delivery:e,lacksReceipts:t,hasSendDelay:n,onResend:r,onCancel:i}){let{status:a,reached:o,reason:s,code:c,duplicated:l,fallback:u,isBlocked:d}=e
,f=sd[a]
,p=a===`sent`&&t
,m=a===`failed`
,h=s&&`reason.${s}`in L?R(`reason.${s}`):``
;return M(k,{children:[u&&M(`span`,{children:R(`status.fallback`)}),l&&o&&M(`span`,{children:[M(g,{size:`small`}),` `,R(`status.duplicated`)]}),m&&o&&o!==`sent`&&M(`span`,{children:R(`status.${o}`)}),M(`span`,{class:`delivery ${a}`,title:p?R(`status.final`):c&&R(`status.code`,{code:c}),children:[M(f,{size:`small`}),` `,R(`status.${a}`),h&&`${a===`retrying`?`.`:`:`} ${h}`,p&&M(`span`,{class:`unseen`,children:[`. `,R(`status.final`)]})]}),m&&r&&M(N,{small:!0,onClick:r,children:R(`status.resend`)}),(a===`retrying`||d||n&&a===`sending`)&&i&&M(N,{small:!0,onClick:i,children:R(`status.cancel`)})]})}
var ld=tt(async()=>(await y(async()=>{let{ActionLine:e}=await import(`./actions-ActionLine.js`)
;return{ActionLine:e}},__vite__mapDeps([0,1,2,3,4,5,6,7,8,9]),import.meta.url)).ActionLine)
,$=ri({})
;function ud({card:e,...t}){let{row:n,model:r}=t
,i=C($)
,a=e?.isUnfolded??{value:!1}
;if(n.kind===`line`&&n.folded)return M(ef,{...t,rows:n.folded});if(n.kind===`line`&&n.event.type===`action`)return M(ld,{model:r,event:n.event});let o=n.kind===`line`&&(n.event.type===`attachment_pending`||n.event.type===`message_deleted`)
;if(!(`event`in n)||n.kind===`line`&&!o&&!(i.onRedact&&ac(n.event)))return M(ir,{...t});let{event:s}=n
,{amendments:c,deliveries:l,channel:u}=Y(r).value
,d=s.type===`message_deleted`
,f=!d&&c.get(s.seq)||{}
,p=l.get(s.seq)
,m=r.party(s.by)?.role===`customer`&&!(`external`in s&&s.external)
,h=n.kind===`file`?n.event:f.file
,g=u!==``&&s.audience===`all`
,_=i.Below&&m&&M(i.Below,{model:r,event:s})
;if(e?.isReplaced)return M(`div`,{class:`entry`,children:_});let v=[`entry`,m?`inbound`:`outbound`,g&&`on-channel`,f.isRetracted&&`retracted`]
;return M(`div`,{class:v.filter(Boolean).join(` `),"data-status":p?.status,children:[`reply_to`in s&&s.reply_to!==void 0&&M(ru,{model:r,seq:s.reply_to}),`reply_to_id`in s&&s.reply_to_id&&M(iu,{model:r,id:s.reply_to_id}),M(`div`,{class:`entry-row`,children:[h?M(nf,{file:h,model:r,isGone:f.isGone===!0}):o?M(af,{event:s,model:r,amendment:f}):e?.body||M(ir,{...t,row:a.value?function(e){if(e.kind!==`message`||e.event.type!==`message`)return e;let{new_text:t,...n}=e.event
;return{...e,event:n}}(n):n}),i.onQuote&&g&&!d&&M(N,{bare:!0,small:!0,class:`entry-action`,icon:nn,iconLabel:R(`message.reply`),onClick:()=>i.onQuote?.(s.seq)}),i.canWrite&&!u&&!f.isRetracted&&s.type===`message`&&r.isMine(s.by)&&M(cf,{event:s,model:r}),i.onRedact&&M(sf,{event:s,amendment:f,isUnfolded:a.value,onRedact:i.onRedact})]}),f.caption&&M(rf,{text:f.caption}),_,!e&&M(`div`,{class:`entry-notes`,children:[M(of,{event:s,amendment:f}),M(dd,{model:r,seq:s.seq})]})]})}
function dd({model:e,seq:t}){let n=C($)
,r=Y(e).value.deliveries.get(t)
;return r?M(cd,{delivery:r,lacksReceipts:n.lacksReceipts===!0,hasSendDelay:n.hasSendDelay===!0,onResend:n.canWrite?()=>tf(e,`resend`,t):void 0,onCancel:n.canWrite?()=>tf(e,`retract`,t):void 0}):null}
function ef({rows:e,...t}){return M(`details`,{class:`events`,children:[M(`summary`,{children:et(`event.folded`,{count:e.length})}),e.map(e=>M(ud,{...t,row:e},e.key))]})}
function tf(e,t,n){if(!(e instanceof ln))return;let r=e.thread.outbox.find(({frame:e})=>e.op===t&&e.seq===n)
;r&&r.state!==`refused`||(r&&e.withdraw(r),e.thread.post({op:t,seq:n}))
}
function nf({file:e,model:t,isGone:n}){return M(tr,{event:e,model:t,isGone:n,isStaff:!0,author:X(e,t),whisper:ei(e,t),children:!n&&e.mime.startsWith(`audio/`)&&M(rd,{model:t,seq:e.seq,name:e.name})})}
function rf({text:e}){return M(`div`,{class:`entry-row`,children:M(`div`,{class:`message theirs customer`,children:M(`div`,{class:`what`,children:M(`p`,{class:`text`,dir:`auto`,children:M(un,{text:e})})})})})}
function af({event:e,model:t,amendment:n}){return M(`div`,{class:`message placeholder last theirs ${t.party(e.by)?.role??`system`}`,"data-seq":e.seq,children:[M(`div`,{class:`what`,children:e.type===`attachment_pending`?M(k,{children:[M(`p`,{class:`author`,children:X(e,t)}),M(nd,{event:e,failure:n.failure})]}):M(`p`,{class:`text soft`,children:R(`message.unsent`)})}),M(`span`,{class:`at`,children:M(`time`,{dateTime:e.at,title:c(e.at),children:ct(e.at)})})]})}
function of({event:e,amendment:{reactions:t,isEdited:n,isRetracted:r}}){return M(k,{children:[[...t??[]].map(([e,t])=>M(`span`,{class:`reaction`,children:[M(`span`,{class:`unseen`,children:[R(`message.reaction`),` `]}),t]},e)),n&&M(`span`,{children:R(`message.edited`)}),r&&M(`span`,{children:R(`message.retracted`)}),e.type===`message`&&e.template&&M(`span`,{children:R(`message.template`,{name:w(e.template.key)})})]})}
function sf({event:e,amendment:t,isUnfolded:n,onRedact:r}){let i=ac(e,t)
;return i?M(N,{bare:!0,small:!0,class:`entry-action`,icon:l,iconLabel:R(`message.redact`),onMouseDown:e=>e.preventDefault(),onClick:({currentTarget:t})=>r({...i,selected:nc(t.closest(`.entry`),n?``:ad(e))})}):null}
function cf({event:e,model:t}){let n=o(!1)
,r=o(0)
,i=v(Y(t).peek().service)?.retract_within_s??0
,a=Date.parse(e.at)+i*1e3
,s=i>0&&r.value!==a?a-sr.now():0
;return E(()=>{let e=s>0?setTimeout(()=>r.value=a,s):void 0
;return()=>clearTimeout(e)},[a]),s<=0?null:M(N,{bare:!n.value,small:!0,class:`entry-action`,onClick:()=>{n.value&&tf(t,`retract`,e.seq),n.value=!n.value
},onBlur:()=>n.value=!1,children:R(n.value?`message.retractSure`:`message.retract`)})}
var lf=48
,uf=e=>e.type===`linked`&&[`merged_from`,`forward_answered`,`reopens`].includes(e.relation)
;async function df(e,t){for(let n
 of new Set([``,t]))try{return await an(e,n)}catch(e){if(!(e instanceof dr)||e.retryable)throw e}return null}
async function ep(e,t){let n=[]
,r=new Set([e.session])
,i=[e]
;for(let{session:e,events:a}
of i)for(let o
 of a.peek().filter(uf)){if(r.has(o.linked_session)||r.size>lf)continue;let a=await df(o.linked_session,t)
,s=a?.events.peek().some(t=>t.type===`linked`&&t.relation===`merged_into`&&t.linked_session===e)
;(o.relation!==`merged_from`||s!==!1)&&(r.add(o.linked_session),n.push({link:o,model:a}),a&&i.push(a))
}return n}
var tp=2e3
,np=e=>e.type===`message_redacted`||`masked`in e
;function rp(e,t){let n=o([])
,r=e.events.value.findLast(uf)
,i=r&&JSON.stringify(e.events.value.filter(np))
;return E(()=>{if(!r)return;let i=new nt(()=>ep(e,t))
,a=i.data.subscribe(e=>{e&&(n.value=e)
})
,o=setTimeout(()=>!i.data.peek()?.some(({link:e})=>e.linked_session===r.linked_session)&&void i.load(),tp)
;return i.load(),()=>{clearTimeout(o),a(),i.cancel()
}},[e,t,r?.seq,i]),n}
function ip({link:e,model:t}){if(!t)return[{kind:`line`,key:e.linked_session,event:e,text:R(`linked.unreadable`)}];let n=R(`linked.${e.relation}`,{subject:u(t.events.peek().map(e=>e.type===`data`?e.set:e.type===`created`?e.data:void 0).flatMap(e=>e?.[`customer.subject`]||[]).at(0)??``)})
;return ti(Y(t).peek().events,{model:t,describe:e=>e.type===`attachment_pending`?e.name??``:null}).filter(({kind:e})=>e!==`day`).map(e=>({...e,key:`${t.session}.${e.key}`,linked:{model:t,label:n}}))}
var ap=[`data`,`identified`,`queued`,`joined`,`left`,`away`,`back`,`assigned`,`transferred`,`inbox_changed`,`parked`,`unparked`,`reply_deadline_missed`,`concluded`,`disposition`,`stopped`]
,op=e=>e?.kind===`line`&&ap.includes(e.event.type)
,sp=tt(async()=>(await y(async()=>{let{Card:e}=await import(`./cards-Card.js`)
;return{Card:e}},__vite__mapDeps([10,1,2,3,4,5,11]),import.meta.url)).Card)
;function cp({model:e,describe:t=ar,canWrite:n,onQuote:r,Below:i,prefersText:a,through:s=``,...c}){let{session:l}=e
,{channel:u}=Y(e).value
,f=ut(()=>x(()=>Y(e).value.events),[e])
,p=d((e,n)=>{let r=ul(e,n)
;return r===void 0?t(e,n):r},[t])
,{data:m}=at(async()=>u?K(l):null,`${l} ${u}`)
,h=m.value?.capabilities!=null&&!m.value.receipts
,g=m.value?.kind===`email`
,_=rp(e,s)
,v=o(null)
,y=tc(e)?t=>v.value={model:e,message:t}:void 0
;return M($.Provider,{value:{canWrite:n,onQuote:r,Below:i,prefersText:a,lacksReceipts:h,hasSendDelay:g,onRedact:y},children:[M(ni,{...c,model:e,events:f,Row:up,fold:t=>function(e){let t=[]
;for(let n
 of e){let r=t.at(-1)
;op(r)&&op(n)&&n!==e.at(-1)?t[t.length-1]={...r,folded:[...r.folded??[r],n]}:t.push(n)
}return t}(function(e,t){let n=[]
;for(let r
 of e){let e=r.linked?.model??t
,i=n.findLast(({kind:e})=>e!==`new`)
,a=(i?.linked?.model??t)===e?i?.parts:void 0
;su(r)?a&&uu(a,r.event,e)?a.push(r):n.push(lu(r.event,e)?{...r,parts:[r]}:r):n.push(r)
}return n}(function(e,t){if(t.length===0)return e;let n=[...e.filter(({kind:e})=>e!==`day`),...t.flatMap(ip)]
,r=e=>{let t=n[e]
;return t?`event`in t?t.event.at:r(e+1):``}
,i=n.map((e,t)=>({row:e,at:r(t)})).sort((e,t)=>Date.parse(e.at)-Date.parse(t.at))
;return i.flatMap(({row:e,at:t},n)=>{let r=i[n-1]
,a=!r||re(r.at,t)!==0
,{linked:o}=e
,s=o&&!a&&r.row.linked?.model===o.model?{...e,linked:{...o,label:``}}:e
;return a?[{kind:`day`,key:`d${e.key}`,at:t},s]:[s]})}(t,_.value),e)),maxScrollTop:lp,describe:p,author:X,whisper:(e,t)=>ei(e.event,t),original:rr}),v.value&&M(ic,{...v.value,onClose:()=>v.value=null})]})}
function lp(e){let t=[...e.querySelectorAll(`article.email-card, .message:not(.email-card *)`)].at(-1)
;if(t?.matches(`.email-card:not(.sent)`))return e.scrollTop+t.getBoundingClientRect().top-e.getBoundingClientRect().top-8}
function up(e){let{linked:t,parts:n}=e.row
,{prefersText:r}=C($)
,{model:i}=t??e
,a=n?M(sp,{...e,model:i,parts:n}):M(ud,{...e,model:i})
;return t?M(`div`,{class:`linked-entry`,children:[t.label&&M(`p`,{class:`small-text soft`,children:t.label}),M($.Provider,{value:{prefersText:r},children:a})]}):a}
function dp({frame:e}){return e.template?R(`message.template`,{name:w(e.template)}):e.op===`resend`?R(`status.resend`):e.op===`retract`?R(`message.retract`):void 0}
var em=`system.sample`
,tm=m(!1)
,nm=e=>e.some(e=>e.type===`created`&&em in e.data||e.type===`data`&&em in e.set)
,rm=20
,im=5
,am=3
,om=200
;function sm(e){let t=e.flatMap(e=>e.type===`joined`&&e.party.role===`customer`?[e.party]:[])
,n=dc(e).events.filter(A)
,r=n.filter(e=>t.some(({party:t})=>t===e.by))
,i=on(e)
,a=r.find(e=>!(`answer`in e&&e.answer))??(i&&n[0])
,o=e.map(e=>e.type===`created`?e.data:e.type===`data`?e.set:void 0)
,s=o.find(e=>e?.[`customer.subject`])?.[`customer.subject`]??i?.[`import.subject`]??``
,c=((a&&A(a))??``).slice(0,om)
;return{nick:t[0]?.nick??``,subject:s,text:c,isSample:nm(e),data:Object.assign({},...o)}}
async function cm(e,t){let n=[]
;for(let r=0
,i=0
;r<im&&t();r+=1){let t=await b(`GET /v1/sessions/{session}/events`,{path:{session:e},query:{from:i,limit:rm,wait:0}})
;if(n.push(...t.events),!t.more||sm(n).text)break;i=t.next
}return sm(n)}
var lm=[]
;function um(e,t){let n=(lm.length<am?Promise.resolve():lm.shift()??Promise.resolve()).then(()=>ot(()=>cm(e,t))).catch(()=>null)
;return lm.push(n),n}
export{di as $,cs as A,to as B,K as C,ec as D,oc as E,es as F,V as G,io as H,uo as I,R as J,B as K,lo as L,os as M,W as N,ls as O,rs as P,li as Q,co as R,G as S,lc as T,ro as U,no as V,H as W,ui as X,L as Y,P as Z,du as _,cp as a,ta as at,X as b,ud as c,ai as ct,od as d,ci as et,id as f,td as g,Q as h,tm as i,ea as it,as as j,ss as k,$ as l,ed as m,sm as n,I as nt,dp as o,si as ot,au as p,ra as q,nm as r,na as rt,rp as s,oi as st,um as t,F as tt,dd as u,cu as v,uc as w,Y as x,ru as y,oo as z};