import{$r as e,An as t,At as n,Br as r,Bt as i,Cn as a,En as o,Er as s,Et as c,F as l,Fr as u,Ft as d,Gr as f,Ir as p,It as m,Jt as h,K as g,Ln as _,Mn as v,Mt as y,Nn as ee,Nr as te,Pr as ne,Pt as re,Rr as ie,Rt as b,Sr as ae,Tt as x,Un as oe,Ur as se,Wr as ce,Xn as S,Yr as C,Z as le,ai as w,at as ue,br as de,er as et,fi as tt,ft as nt,gr as rt,hn as T,ii as it,ir as at,jn as E,kr as ot,li as D,ln as st,ni as ct,oi as lt,on as ut,pt as O,q as dt,qt as en,ri as tn,si as nn,sn as rn,ti as an,tn as on,tr as sn,ui as k,ut as cn,vt as ln,wn as un,xr as dn,yt as A,zt as er}from"./shared.js";import{A as tr,D as nr,N as rr,S as ir,T as ar,a as or,d as sr,f as cr,h as lr,k as ur,l as dr,m as ei,p as ti,r as ni,s as ri,u as ii,x as j}from"./talk.js";var ai=new Map([[`whatsapp`,ut],[`twilio`,T],[`smpp`,T],[`sms`,T],[`email`,on],[`telegram`,rn],[`instagram`,re]])
,oi=e=>ai.get(e)??y
;function si({channel:e,...t}){let n=e?oi(E(e)?.kind??e):un
;return o(n,{...t})}
function ci({channel:e,bare:t}){if(!e)return null;let n=v(e)
;return o(`span`,{class:`channel-badge`,title:n,children:[!t&&o(si,{channel:e,size:`small`}),o(`span`,{class:`cut`,dir:`auto`,children:n})]})}
var M=`customer.subject`
,N=`system.cc`
,li=`staff.email_cc`
,ui=`system.asked_by`
,di=`system.written_to`
,ea=`system.spam_suspected`
,ta=(e=``)=>e.split(/[\s,;<>"]+/).filter(t=>e.includes(`<`)?t.includes(`@`):t)
,na=e=>/^[^@<>()[\]:"*\\]+@[\p{L}\p{N}-]+(\.[\p{L}\p{N}-]+)+$/u.test(e)
,ra=e=>e.startsWith(`unverified:`)
,ia=e=>e.replace(/^(unverified:)?(service=.*:)?/,``)
,P={"status.sending":`Sending`,"status.retrying":`Not sent yet, retrying`,"status.sent":`Sent`,"status.delivered":`Delivered`,"status.read":`Read`,"status.skipped":`Not sent`,"status.failed":`Failed`,"status.duplicated":`Possibly sent twice`,"status.fallback":`Simplified for this channel`,"status.final":`This channel does not report delivery or reading, so Sent is the final status.`,"status.code":`Provider code: {code}`,"status.resend":`Resend`,"status.cancel":`Cancel sending`,"reason.unavailable":`The provider is unavailable.`,"reason.rate_limited":`The provider's rate limit was reached.`,"reason.credentials":`The provider rejected our account. Tell an administrator.`,"reason.timeout":`The provider did not confirm the message, but it may have arrived.`,"reason.reply_window_closed":`The reply window was closed.`,"reason.quota_exceeded":`No messages were left until the customer writes again.`,"reason.opted_out":`The customer has opted out.`,"reason.unreachable":`The customer cannot be reached at this address.`,"reason.unsupported":`The channel cannot carry this content.`,"reason.template":`The provider rejected the template or its values.`,"reason.rejected":`The provider rejected the message.`,"reason.expired":`It could not be sent in time.`,"reason.unconfigured":`The channel is no longer configured.`,"reason.automatic_limit":`Automatic messages to this address are paused to prevent a loop.`,"reason.cancelled":`It was canceled or no longer needed.`,"message.edited":`Edited`,"message.unsent":`The customer unsent this message`,"message.retracted":`Retracted`,"message.retract":`Retract`,"message.retractSure":`Retract this message?`,"message.redact":`Redact`,"redact.title":`Redact a message`,"redact.titleField":`Redact a text`,"redact.wholeField":`Redact whole text`,"redact.data":`Redact customer data`,"redact.select":`Select the text to remove, or select nothing to remove all of it`,"redact.result":`Result`,"redact.selection":`Redact selection`,"redact.whole":`Redact whole message`,"redact.versions":`The message was edited. Its earlier versions are redacted completely.`,"redact.warning":`This cannot be undone. Copies that were already sent to other systems stay there.`,"message.reply":`Reply with a quote`,"message.reaction":`Reaction:`,"message.template":`Template: {name}`,"message.fromApp":`Sent from the {app} app`,"message.fromOtherApp":`Sent from another app`,"quote.label":`In reply to`,"quote.missing":`An earlier message`,"quote.drop":`Remove the quote`,"file.unnamed":`File`,"file.pending":`Receiving the file`,"file.failed.unavailable":`The file could not be downloaded. Ask the customer to send it again.`,"file.failed.too_large":`The file is too large and was not stored.`,"file.failed.type":`Files of this type are not accepted.`,"file.failed.infected":`The virus scanner rejected the file.`,"file.failed.not_allowed":`This conversation accepts no more files.`,"file.unplayable":`This browser cannot play the recording. Download it to listen.`,"event.optedOut":`The customer opted out of messages on this channel`,"event.optedIn":`The customer accepts messages again`,"event.entry":`The customer came from: {entry}`,"event.emailed":`Unread messages were emailed to the customer`,"event.emailDelayed":`The email to the customer is delayed and will be retried`,"event.emailBounced":`The mail server rejected the customer's email address`,"event.emailFailed":`Unread messages could not be emailed to the customer`,"window.days":`{count} days left to reply`,"window.hours":`{count} h left to reply`,"window.minutes":`{count} min left to reply`,"window.quota":`{left} of {limit} messages left`,"closed.window":`The reply window is closed.`,"closed.quota":`No messages are left.`,"closed.optedOut":`The customer has opted out. Nothing can be sent on this channel until they opt in again.`,"closed.useTemplate":`Until the customer writes, you can only send a template. Your draft is kept.`,"closed.wait":`You can reply when the customer writes again. Your draft is kept.`,"sms.segments":{one:`{count} SMS segment`,other:`{count} SMS segments`},"sms.ucs2":`{character} forces UCS-2, which has shorter segments`,"fallback.menu":`This channel shows the choices as a numbered menu:`,"fallback.cards":`This channel sends the cards one by one:`,"fallback.link":`This channel shows the link as text:`,"fallback.form":`This channel has no forms, and sends only the text:`,"fallback.markup":`WhatsApp receives the formatting in its own notation:`,"fallback.plain":`This channel has no formatting, and sends:`,"fallback.file":`This channel sends the file as a link.`,"template.open":`Template`,"template.choose":`Choose a template`,"template.title":`Send a template`,"template.value":`Value {number}`,"template.preview":`Preview`,"template.send":`Send template`,"new.title":`New message`,"new.channel":`Channel`,"new.phone":`Phone number`,"email.to":`To: {address}`,"email.subject":`Subject: {subject}`,"email.cc":`Cc recipients will not get your reply: {addresses}`,"email.unverified":`Unverified sender: someone else may have used this address.`,"email.hint":`Write an email. Alt+Enter sends it.`,"email.by":`By email`,"email.unfold":`Show quoted text`,"email.fold":`Hide quoted text`,"email.writtenTo":`Sent to {address}`,"email.addCc":`Add an address`,"email.add":`Add {address}`,"email.remove":`Remove {address}`,"email.badCc":`Cc and Bcc take up to ten addresses together, such as ann@example.com.`,"email.forward":`Forward by email`,"email.spam":`Possible spam`,"email.spamWhy":`The mail server marked the latest email as spam, so it got no automatic reply.`,"email.forwarded":`Forwarded by email`,"linked.merged_from":`Merged: {subject}`,"linked.forward_answered":`Forward, not visible to the customer: {subject}`,"linked.reopens":`Before reopening`,"linked.unreadable":`A linked conversation was erased, or you may not read it.`,"email.source":`Original conversation`,"email.copy":`Latest forward`,"redact.forwarded":`Messages were forwarded. The stored copies are redacted too, but not the sent emails.`,"new.to":`To`,"new.subject":`Subject`,"new.include":`Messages and files to include`,"new.openSubject":`This person already has an open conversation with this subject.`,"new.badAddress":`Enter one recipient's address, such as ann@example.com.`,"new.badSelection":`Select 1 to 100 messages or files.`,"new.address":`Address`,"new.name":`Customer's name`,"new.optional":`optional`,"new.kind":`Send`,"new.text":`Text`,"new.message":`Message`,"new.needsWindow":`This channel accepts text only if the customer has written recently.`,"new.send":`Send`,"new.open":`This customer already has an open conversation on this channel.`,"new.blocked":`This customer is blocked. Unblock them first.`,"block.open":`Block`,"block.title":`Block {name}?`,"block.channel":`This ends the conversation. New messages from this address are dropped until the block expires.`,"block.web":`This ends the conversation. New chats of this contact close at once until the block expires.`,"block.for":`Duration`,"block.days":{one:`{count} day`,other:`{count} days`},"block.until":`Blocked until {time}`,"block.lift":`Unblock`}
,F=ce(P,{de:()=>se(()=>import(`./channels-de.js`),[],import.meta.url)})
;function aa({model:e,channel:t,data:n,children:r}){let i=t?.kind===`email`?t.address:``
,[a,s]=[n[M],n[N]]
,{value:c}=e.events
,l=c[0]?.by_staff&&!c.some(e=>e.type===`message`&&e.email)
,u=t?.forwarded_from??n[`system.continues`]
;return o(`div`,{class:`channel-status email-header`,children:[i&&o(`span`,{class:`cut`,children:F(`email.to`,{address:f(ia(i))})}),i&&a&&o(`span`,{class:`cut`,title:a,children:F(`email.subject`,{subject:(l&&t?.cc?``:`Re: `)+f(a)})}),u&&o(`a`,{href:le({open:u}),children:F(`email.source`)}),n[`system.forwarded_to`]&&o(`a`,{href:le({open:n[`system.forwarded_to`]}),children:F(`email.copy`)}),ra(i)&&o(`span`,{class:`caution`,children:F(`email.unverified`)}),r,s&&!t?.cc&&o(`span`,{class:`caution cut`,title:s,children:F(`email.cc`,{addresses:f(s)})})]})}
var I=e=>e.filter(e=>e?.trim()).join(`
`)
;function L(e,t,n){let r=t?.items[0]
;if(!t||!r)return null;switch(t.type){case`quick_replies`:case`list`:case`time`:return oa(t,n)?null:{kind:`menu`,text:I([rr(e,t),ca(t.items)])};case`cards`:return sa(t,n)?null:{kind:`cards`,text:la(rr(e,t),t)};case`link`:return n.link&&r.url?null:ua(e,r);case`media`:return r.file||da(r.url)&&n.files.length>0?null:ua(e,r);case`form`:return n.forms?null:{kind:`form`,text:e}}}
function oa({type:e,items:t,multiple:n},r){let i=e=>e!==null&&t.length>=e.min_items&&t.length<=e.max_items&&(e.multiple||!n)
;return i(r.quick_replies)||i(r.list)||e===`time`&&i(r.time)}
function sa({items:e},{cards:t}){return!t||e.length<t.min_cards||e.length>t.max_cards?!1:e.every(({actions:e=[]})=>e.length<=t.max_actions)}
function ca(e,t=1){return I(e.flatMap(({title:n,text:r,section:i},a)=>[i===e[a-1]?.section?void 0:i,`${t+a}. ${n}${r?` - ${r}`:``}`]))}
function la(e,{items:t}){let n=1
;return[e,...t.map(({title:e,text:t,image:r,actions:i=[]})=>{let a=i.filter(({url:e})=>!e)
,o=i.filter(({url:e})=>e).map(e=>`${e.title}: ${e.url}`)
;return n+=a.length,I([e,t,r,...o,ca(a,n-a.length)])})].filter(Boolean).join(`

`)}
function ua(e,{title:t,text:n,url:r}){return{kind:`link`,text:I([e,...[t,n,r].filter(t=>t&&!e.includes(t))])}}
var da=(e=``)=>/^[^?#]*\.(jpe?g|png)([?#]|$)/i.test(e)
;function eo(e,t){if(!e)return null;let{window:n,quota:r,opted_out:i}=e
;return i?`optedOut`:n?!n.closes_at||Date.parse(n.closes_at)<=t?`window`:r?.left===0?`quota`:n.open?null:`window`:null}
function R(e,t){return t===`open`||t===`email`?e:(tr(),ur(e,t===`whatsapp`?`whatsapp`:`plain`))}
var to=/[\n\r -Z_a-z£¥èéùìòÇØøÅåΔΦΓΛΩΠΨΣΘΞÆæßÉ¤¡ÄÖÑÜ§¿äöñüà]/
,no=/[\f^{}\\[~\]|€]/
,ro=e=>Intl.Segmenter?Array.from(new Intl.Segmenter().segment(e),({segment:e})=>e):[...e]
;function io(e){let t=e.normalize(`NFC`)
,n=[...t].find(e=>!to.test(e)&&!no.test(e))
,[r,i]=n?[70,67]:[160,153]
,a=e=>e.length+(n?0:[...e].filter(e=>no.test(e)).length)
;if(a(t)<=r)return{segments:1,forcesUcs2:n};let[o,s]=[1,0]
;for(let e
 of ro(t).flatMap(e=>a(e)>i?[...e]:[e]))s+a(e)>i&&([o,s]=[o+1,0]),s+=a(e);
return{segments:o,forcesUcs2:n}}
var z=e=>e===`twilio`||e===`smpp`
;function ao({obstacle:e,onTemplate:t}){let n=e===`optedOut`
;return o(`div`,{class:`channel-notice`,role:`status`,children:[o(n?a:b,{}),o(`p`,{children:n?F(`closed.optedOut`):o(k,{children:[o(`b`,{children:F(`closed.${e}`)}),` `,F(t?`closed.useTemplate`:`closed.wait`)]})}),!n&&t&&o(x,{small:!0,onClick:t,children:F(`template.choose`)})]})}
function oo({channel:e,text:t,content:n}){let{window:r,quota:i,kind:a,capabilities:s}=e
,c=R(t,a)
,l=r?.closes_at
,d=l&&function(e,t){let n=Math.floor((Date.parse(e)-t)/6e4)
;return n>=2880?{unit:`days`,count:Math.floor(n/1440)}:n>=60?{unit:`hours`,count:Math.floor(n/60)}:{unit:`minutes`,count:Math.max(1,n)}}(l,ue.value)
;return o(`p`,{class:`channel-status`,children:[l&&d&&o(`span`,{class:d.unit===`minutes`?`running-out`:``,title:u(l),children:F(`window.${d.unit}`,{count:d.count})}),i&&o(`span`,{class:i.left<=1?`running-out`:``,children:F(`window.quota`,i)}),z(a)&&o(so,{text:(s&&L(c,n,s)?.text)??c})]})}
function so({text:e}){if(!e.trim())return null;let{segments:t,forcesUcs2:n}=io(e.trim())
;return o(k,{children:[o(`span`,{children:F(`sms.segments`,{count:t})}),n&&o(`span`,{children:F(`sms.ucs2`,{character:f(function(e){let t=`U+${(e.codePointAt(0)??0).toString(16).toUpperCase().padStart(4,`0`)}`
;return/[\p{C}\p{Z}\p{M}]/u.test(e)?t:`${e} (${t})`}(n))})})]})}
function co({channel:e,text:t,content:n,hasFile:r}){let{capabilities:i,kind:a}=e
,s=R(t,a)
,c=s===t?null:{kind:a===`whatsapp`?`markup`:`plain`,text:s}
,l=(i&&L(s,n,i))??c
;return o(k,{children:[l&&o(`figure`,{class:`channel-preview`,children:[o(`figcaption`,{children:F(`fallback.${l.kind}`)}),o(`p`,{dir:`auto`,tabIndex:0,children:l.text})]}),r&&i?.files.length===0&&o(`p`,{class:`channel-status`,children:F(`fallback.file`)})]})}
var lo=/\{\{\s*(\d+)\s*\}\}/g
,uo=e=>Math.max(0,...Array.from(e.matchAll(lo),([,e])=>Number(e)))
,es=(e,t)=>e.replace(lo,(e,n)=>t[Number(n)-1]?.trim().replace(/\s+/g,` `)||e)
;function ts(e,t){let n=e.split(/\{\{\s*nick\s*\}\}/)
;return n.some(e=>/\{[{%]/.test(e))?``:n.join(t)}
var ns=e=>({template:String(e.get(`template`)),values:e.getAll(`value`).map(String)})
;function rs({templates:e}){let t=C(``)
,n=C({})
,r=e.find(e=>e.key===t.value)??e[0]
;if(!r)return null;let i=e=>`${r.key} ${e}`
,a=r.values.map((e,t)=>n.value[i(t)]??e)
;return o(k,{children:[o(c,{name:`template`,label:F(`template.open`),value:r.key,choices:e.map(e=>({value:e.key,label:`${s(e.key)} (${p(e.language.replace(`_`,`-`))})`})),onChange:({currentTarget:e})=>t.value=e.value}),a.map((e,t)=>o(c,{name:`value`,label:F(`template.value`,{number:t+1}),value:e,required:!0,autocomplete:`off`,onInput:({currentTarget:e})=>n.value={...n.value,[i(t)]:e.value}},i(t))),o(`figure`,{class:`channel-preview`,children:[o(`figcaption`,{children:F(`template.preview`)}),o(`p`,{dir:`auto`,children:es(r.text,a)})]})]})}
function is({templates:e,onSend:t,onClose:n}){return o(A,{title:F(`template.title`),action:F(`template.send`),onSubmit:e=>{t(ns(e)),n()
},onClose:n,children:o(rs,{templates:e})})}
var as=[1,7,30,90,365]
,os=7
;function ss({session:e,name:t,isOnChannel:r,revision:i}){let a={session:e}
,s=O(()=>S(`GET /v1/sessions/{session}/block`,{path:a}),e,i)
,c=C(!1)
,{busy:l,error:d,run:p}=nt()
,m=e=>p(async()=>{let t=await e()
;s.cancel(),s.data.value=t,c.value=!1
})
,h=e=>()=>{d.value=``,c.value=e
}
,g=e=>m(()=>at(`PUT /v1/sessions/{session}/block`,{path:a,body:{for:`${e.get(`days`)}d`}}))
,_=()=>m(()=>at(`DELETE /v1/sessions/{session}/block`,{path:a}))
;if(!s.data.value)return null;let{until:v}=s.data.value
;return o(k,{children:[o(`div`,{class:v?`block-control blocked`:`block-control`,children:[v&&o(`span`,{class:`grow`,title:u(v),children:F(`block.until`,{time:te(v)})}),o(x,{small:!0,...v?{}:{bare:!0,icon:n},onClick:v?_:h(!0),children:F(v?`block.lift`:`block.open`)})]}),c.value?o(A,{title:F(`block.title`,{name:f(t)}),action:F(`block.open`),disabled:l.value,error:d.value,onSubmit:g,onClose:h(!1),children:[o(`p`,{children:F(r?`block.channel`:`block.web`)}),o(cs,{})]}):o(ln,{text:d.value})]})}
function cs(){let e=C(String(os))
;return o(c,{name:`days`,label:F(`block.for`),value:e.value,choices:as.map(e=>({value:String(e),label:F(`block.days`,{count:e})})),onChange:({currentTarget:t})=>e.value=t.value})}
var B=({channel:e},{identifiers:t})=>t.find(({kind:t,scope:n})=>t===`channel`&&n===e)?.value
,ls=({kind:e,can_start:t})=>e===`email`&&t
,us=(e=[],t)=>e.filter(e=>t.forward?ls(e):e.can_start||B(e,t))
;function ds(e,t){let n=t.identifiers.filter(({kind:t})=>t===(e.kind===`email`?`email`:`phone`))
;return B(e,t)??(n.find(({verified:e})=>e)??n[0])?.value??``}
var V=({kind:e})=>e===`whatsapp`||z(e)
,ec=(e,t)=>e.find(({channel:e})=>e===t.channel)??e.find(e=>V(e)&&ds(e,t))??e.find(e=>B(e,t))??e.find(V)??e[0]
;function tc({recipient:e,onOpen:t}){return!_()||us(ee.value?.channels,e).length===0?null:o(x,{small:!0,icon:y,onClick:()=>t(e),children:F(`new.title`)})}
function nc(e,{from:t,to:n}){if(t>=n)return[];let r=(e.codePointAt(t-1)??0)>65535
;return[{start:[...e.slice(0,t)].length-Number(r),end:[...e.slice(0,n)].length}]}
function rc(e,t){if(!t?.text)return{from:0,to:0};let{before:n,text:r}=t
,i=ic(n+r,r).length-1
,a=ic(e,r)[i]
;return a===void 0?{from:0,to:0}:{from:a,to:a+r.length}}
function ic(e,t){let n=[]
;for(let r=e.indexOf(t)
;r>=0;r=e.indexOf(t,r+1))n.push(r);
return n}
var ac=an(0)
,oc=e=>e instanceof g&&_()&&(sn.value||et.value)
;function sc(e,t=``){let n=getSelection()
;if(!n?.rangeCount)return null;let r=n.getRangeAt(0)
,i=[...e?.querySelectorAll(`.message .text`)??[]].find(e=>e.contains(r.commonAncestorContainer))
;if(!i)return null;let a=new Range
;return a.setStart(i,0),a.setEnd(r.startContainer,r.startOffset),{before:t+a.toString(),text:r.toString()}}
async function cc(e,{versions:t,field:n},r){let i=n?{field:n}:{}
;for(let n
 of t){let a=n===t.at(-1)?r:[]
,o={session:e.session,seq:n}
;await S(`POST /v1/sessions/{session}/messages/{seq}/redact`,{path:o,body:a.length?{...i,ranges:a}:i}),e.showRedaction({...i,of:n,ranges:a}),ac.value+=1
}}
function lc({model:e,message:t,onClose:n}){let{versions:r,text:i,selected:a}=t
,s=nn()
,c=w(null)
,l=C(rc(i,a))
,{busy:u,error:d,run:f}=nt()
,p=i.replaceAll(`\r`,` `)
;lt(()=>{c.current?.focus(),c.current?.setSelectionRange(l.peek().from,l.peek().to)
},[]);
let m=({currentTarget:e})=>{l.value={from:e.selectionStart,to:e.selectionEnd}
}
,h=e.events.value.some(e=>e.type===`data`&&e.set[`system.forwarded_to`])
,g=nc(i,l.value)
;return o(A,{title:F(t.field?`redact.titleField`:`redact.title`),action:F(g.length?`redact.selection`:t.field?`redact.wholeField`:`redact.whole`),disabled:u.value,error:d.value,onSubmit:()=>void f(()=>cc(e,t,g).then(n)),onClose:n,children:[o(`div`,{class:`labelled`,children:[o(`label`,{class:`label`,for:s,children:F(`redact.select`)}),o(`textarea`,{id:s,ref:c,class:`field`,rows:4,dir:`auto`,inputMode:`none`,spellcheck:!1,"aria-readonly":`true`,value:p,onBeforeInput:e=>e.preventDefault(),onInput:({currentTarget:e})=>e.value=p,onSelect:m,onKeyUp:m,onClick:m})]}),o(`div`,{class:`labelled`,children:[o(`span`,{class:`label`,children:F(`redact.result`)}),o(`p`,{class:`redacted-preview`,dir:`auto`,children:ae(i,g)})]}),r.length>1&&!t.field&&o(`p`,{children:F(`redact.versions`)}),h&&o(`p`,{children:F(`redact.forwarded`)}),o(`p`,{class:`soft`,children:F(`redact.warning`)})]})}
function uc(e,t,{edits:n=[],caption:r,file:i}={}){let a=(t,n)=>n?{versions:[e.seq],text:n,field:t}:null
;return e.type===`message`||e.type===`note`?{versions:[e.seq,...n],text:e.text}:r?{versions:n,text:r}:t?e.type===`consult_requested`?a(`note`,e.note):e.type===`attachment_pending`?i?{versions:[...e.name?[e.seq]:[],i.seq],text:i.name,field:`name`}:a(`name`,e.name):e.type===`notice`?e.kind===`url`?a(`url`,e.url):e.kind===`file`?a(`name`,e.name):null:null:null}
function dc(e){let t=(e,t,n={})=>Object.entries(n).map(([n,r])=>({versions:[e],text:r,field:t+n}))
;return e.flatMap(e=>{let{seq:n}=e
;return e.type===`created`?[...t(n,`contact.`,e.contact),...t(n,`data.`,e.data)]:e.type===`joined`&&e.party.role===`customer`?t(n,``,{nick:e.party.nick}):e.type===`notice`&&e.kind===`nick`?t(n,``,{nick:e.nick}):`cc`in e&&e.cc?t(n,``,{cc:e.cc.join(`, `)}):e.type===`data`?t(n,`data.`,e.set):[]}).filter(({text:e})=>/[^*]/.test(e))}
function el({model:e}){let n=C(null)
;if(!oc(e)||!t())return null;let r=dc(e.events.value)
;return o(k,{children:[r.length>0&&o(l,{label:F(`redact.data`),icon:en,children:o(`div`,{class:`redact-values`,children:r.map(e=>o(x,{bare:!0,onClick:()=>n.value=e,children:o(`span`,{class:`cut`,children:[e.field===`nick`?F(`new.name`):dr(e.field.replace(/^\w+\./,``)),`:`,` `,o(`bdi`,{children:e.text})]})},`${e.versions} ${e.field}`))})}),n.value&&o(lc,{model:e,message:{...n.value,selected:null},onClose:()=>n.value=null})]})}
var H=([e])=>e?.type===`created`&&e.channel||``
,U=e=>S(`GET /v1/sessions/{session}/channel`,{path:{session:e}})
,tl=[`attachment_pending`,`reaction`,`opt_out_changed`,`resend_requested`]
,nl=new WeakMap
;function rl(e){let{session:t,events:n,outbox:r}=e
,i=nl.get(e)??new cn(()=>U(t))
;nl.set(e,i);
let a=H(n.value)
,o=n.value.findLast(e=>j(e)!==null||tl.includes(e.type))
,s=r.value.findLast(({state:e})=>e===`refused`)
,c=a!==``&&!i.data.value&&!i.problem.value
,l=w(``)
;return a&&!(c&&l.current)&&(l.current=`${o?.seq} ${s?.n}`),D(()=>(a&&i.load(),()=>i.cancel()),[i,a,l.current]),c?void 0:i.data.value}
var il=t=>ct(()=>e(()=>eo(t,ue.value)),[t]).value
;function al(e){let t=new Map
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
}else o.type===`reaction`?r(a(o.of),{reactions:ol(n.get(a(o.of)),o)}):o.type===`attachment_failed`?r(o.of,{failure:o.why}):o.type===`notice`&&o.kind===`file`&&o.attachment!==void 0?(i.set(o.seq,o.attachment),r(o.attachment,{file:o})):(o.type===`file_gone`&&r(a(o.of),{isGone:!0}),t.set(o.seq,o));
return{events:[...t.values()].sort((e,t)=>e.seq-t.seq),bySeq:t,amendments:n}}
function ol(e,{by:t,emoji:n}){let r=new Map(e?.reactions)
;return n?r.set(t,n):r.delete(t),r}
var W=[void 0,`sent`,`delivered`,`read`]
,G=(e,t)=>e&&W.indexOf(e)>W.indexOf(t)?e:t
;function sl(e){let t=new Map
,n
;for(let r
 of e){if(r.type===`delivery_target_added`&&r.kind===`channel`&&(n=r),!n||(cl(r,n.party)&&t.set(r.seq,{status:`sending`,position:r.seq}),!(`target`in r&&`of`in r)||r.target!==n.target))continue;let e=t.get(r.of)
;r.type===`resend_requested`&&t.set(r.of,{status:`sending`,position:r.seq}),r.type===`delivery_recorded`&&e&&t.set(r.of,ll(e,r)),r.type===`delivery_status`&&ul(t,r)
}let r=[...t.values()].find(({status:e})=>e===`retrying`)
;for(let e
 of t.values())r&&e.status===`sending`&&e.position>r.position&&(e.isBlocked=!0);
return t}
function cl(e,t){let n=e.type===`message`||e.type===`notice`&&(e.kind===`url`||e.kind===`file`)
,r=`external`in e&&e.external||`attachment`in e&&e.attachment!==void 0
,i=typeof e.audience==`object`?e.audience.only===t:e.audience===`all`
;return n&&i&&!r&&e.by!==t}
function ll(e,t){let{outcome:n,more:r,reason:i,code:a}=t
,o={...e,duplicated:e.duplicated||t.possibly_duplicated,fallback:e.fallback||t.fallback}
,s=n===`sent`?G(e.reached,`sent`):e.reached
;if(e.status===`failed`)return{...o,reached:s};let c=s!==void 0||o.duplicated||e.reason===`timeout`
;if(n===`skipped`&&c)return{...o,status:`skipped`,reason:`timeout`};let l={sent:r?`sending`:G(s,`sent`),unknown:`sending`,retrying:`retrying`,failed:`failed`,skipped:`skipped`}
;return{...o,status:l[n]??e.status,reached:s,reason:i,code:a}}
function ul(e,t){let{of:n,status:r,reason:i,code:a}=t
,o=e.get(n)
;if(o){if(r===`failed`)e.set(n,{...o,status:r,reason:i,code:a});
else if(e.set(n,dl(o,r)),t.up_to)for(let[t,n]
of e)n.position<o.position&&(n.status===`sent`||n.status===`delivered`)&&e.set(t,dl(n,r))
}}
function dl(e,t){let n=G(e.reached,t)
;return(e.status===`failed`||e.status===`skipped`?!e.reached:W.some(t=>t===e.status))?{...e,status:n,reached:n,reason:void 0,code:void 0}:{...e,reached:n}}
var eu=new WeakMap
;function K(t){let n=eu.get(t)??e(()=>{let{value:e}=t.events
,n=e[0]?.type===`created`?e[0].service:``
;return{...al(e),channel:H(e),service:n,deliveries:sl(e)}})
;return eu.set(t,n),n}
var tu=[`referral_title`,`referral_text`,`referral_ref`,`intent`,`group`,`referral_type`,`referral_id`]
,nu=[li,ea,ui]
;function ru(e,t){switch(e.type){case`message_deleted`:return F(`message.unsent`);case`attachment_pending`:return e.name||F(`file.unnamed`);case`data`:{if(e.set[`system.asked_by`])return null;let n=e.set[N]
;if(n)return`Cc: ${f(n)}`;if(e.set[`system.forwarded_to`])return F(`email.forwarded`);if(e.set[`system.written_to`])return F(`email.writtenTo`,{address:f(e.set[di])});if(nu.some(t=>t in e.set||e.removed?.includes(t)))return null;let r=e.set[M]
;if(r&&E(K(t).peek().channel)?.kind===`email`)return F(`email.subject`,{subject:f(r)});let i=tu.flatMap(t=>e.set[`system.${t}`]??[]).slice(0,2)
;return i.length>0?F(`event.entry`,{entry:i.map(f).join(` · `)}):void 0}case`opt_out_changed`:return F(e.opted_out?`event.optedOut`:`event.optedIn`);case`delivery_recorded`:{let n=t.events.peek().find(t=>t.type===`delivery_target_added`&&t.target===e.target)
;return n?.type!==`delivery_target_added`||n.kind!==`email`?null:e.outcome===`sent`?F(`event.emailed`):e.outcome===`retrying`?F(`event.emailDelayed`):e.reason===`unreachable`?F(`event.emailBounced`):e.outcome===`failed`?F(`event.emailFailed`):null}case`attachment_failed`:case`delivery_status`:case`delivery_target_added`:case`delivery_target_removed`:case`message_edited`:case`message_redacted`:case`reaction`:case`resend_requested`:case`superseded`:return null;default:e.type
}}
var iu=new Map([[`whatsapp`,`WhatsApp`],[`messenger`,`Messenger`],[`instagram`,`Instagram`],[`x`,`X`]])
;function q(e,t){if(!(`external`in e&&e.external))return or(e,t);let n=iu.get(E(K(t).peek().channel)?.kind)
;return n?F(`message.fromApp`,{app:n}):F(`message.fromOtherApp`)}
var au=16
,J=new Map
;function ou(e,t){let n=`${e} ${t}`
,r=J.get(n)??ni(e,t).finally(()=>J.delete(n))
;return J.set(n,r),r}
async function su(e,t){let n=e.files?.through||(sn.peek()?``:e.session)
;for(let r=e
,i=0
;i<au;i+=1){let[e]=r.events.peek()
,i=e?.type===`created`&&e.reopens
;if(!i)break;r=await ou(i,n).catch(e=>{if(n&&e instanceof de&&!e.retryable)return ou(i,``);throw e});
let a=r.events.peek().find(e=>e.id===t)
;if(a)return{model:r,seq:a.type===`delivery_recorded`?a.of:a.seq}}return null}
function Y({model:e,seq:t}){let{bySeq:n,amendments:r}=K(e).value
,i=n.get(t)
,a=i?.type===`attachment_pending`?r.get(t)?.file??i:i
,s=e.party(i?.by)
;return o(`blockquote`,{class:`quote`,children:[o(`span`,{class:`unseen`,children:[F(`quote.label`),` `]}),s?.nick&&o(`b`,{children:ar(s)}),o(`span`,{class:`cut`,dir:`auto`,children:(a&&(j(a)??ru(a,e)))??F(`quote.missing`)})]})}
function cu({model:e,id:t}){let{data:n}=O(()=>su(e,t),`${e.session} ${t}`)
;return o(Y,{...n.value??{model:e,seq:0}})}
function lu({event:e,failure:t}){let n=t&&(`file.failed.${t}`in P?t:`unavailable`)
;return o(k,{children:[o(`p`,{class:`row`,children:[o(h,{size:`large`}),o(`span`,{class:`cut`,dir:`auto`,children:e.name||F(`file.unnamed`)}),e.bytes!==void 0&&o(`span`,{class:`soft`,children:r(e.bytes)})]}),o(`p`,{class:`small-text ${n?`trouble`:`soft`}`,children:F(n?`file.failed.${n}`:`file.pending`)})]})}
function uu({model:e,seq:t,name:n}){let r=C(``)
,i=C(!1)
,a=w(null)
,s=n=>e.files?.link(t,n).then(e=>r.value=e.playable?`${e.url}${n?`#${Date.now()}`:``}`:``,()=>r.value=``)
;return D(()=>void s(!1),[t]),i.value?o(`p`,{class:`small-text soft`,children:F(`file.unplayable`)}):r.value?o(`audio`,{controls:!0,preload:`metadata`,src:r.value,"aria-label":n,onError:({currentTarget:e})=>{i.value=a.current!==null,a.current={time:e.currentTime,wasPlaying:!e.paused},i.value||s(!0)
},onLoadedData:({currentTarget:e})=>{let t=a.current
;a.current=null,t&&(e.currentTime=t.time),t?.wasPlaying&&e.play().catch(()=>{})
}}):null}
var du=e=>ir(e)!==e.text
,ed=e=>e.type===`message`&&e.new_text?[...e.text].slice(0,e.new_text.start).join(``):``
;function td(e){if(e.kind!==`message`||e.event.type!==`message`)return e;let{new_text:t,...n}=e.event
;return{...e,event:n}}
function nd({isUnfolded:e}){return o(x,{bare:!0,small:!0,class:`quote-toggle`,"aria-expanded":e.value,onClick:()=>e.value=!e.value,children:F(e.value?`email.fold`:`email.unfold`)})}
var rd={sending:b,retrying:b,sent:d,delivered:m,read:m,skipped:er,failed:a}
;function id({delivery:e,lacksReceipts:t,hasSendDelay:n,onResend:r,onCancel:a}){let{status:s,reached:c,reason:l,code:u,duplicated:d,fallback:f,isBlocked:p}=e
,m=rd[s]
,h=s===`sent`&&t
,g=s===`failed`
,_=l&&`reason.${l}`in P?F(`reason.${l}`):``
;return o(k,{children:[f&&o(`span`,{children:F(`status.fallback`)}),d&&c&&o(`span`,{children:[o(i,{size:`small`}),` `,F(`status.duplicated`)]}),g&&c&&c!==`sent`&&o(`span`,{children:F(`status.${c}`)}),o(`span`,{class:`delivery ${s}`,title:h?F(`status.final`):u&&F(`status.code`,{code:u}),children:[o(m,{size:`small`}),` `,F(`status.${s}`),_&&`${s===`retrying`?`.`:`:`} ${_}`,h&&o(`span`,{class:`unseen`,children:[`. `,F(`status.final`)]})]}),g&&r&&o(x,{small:!0,onClick:r,children:F(`status.resend`)}),(s===`retrying`||p||n&&s===`sending`)&&a&&o(x,{small:!0,onClick:a,children:F(`status.cancel`)})]})}
var X=tt({})
;function Z(e){let{row:n,model:r}=e
,i=it(X)
,a=C(!1)
;if(n.kind===`line`&&n.folded)return o(ad,{...e,rows:n.folded});let s=n.kind===`line`&&(n.event.type===`attachment_pending`||n.event.type===`message_deleted`)
;if(!(`event`in n)||n.kind===`line`&&!s&&!(i.onRedact&&uc(n.event,t())))return o(ti,{...e});let{event:c}=n
,{amendments:l,deliveries:u,channel:d}=K(r).value
,f=c.type===`message_deleted`
,p=!f&&l.get(c.seq)||{}
,m=u.get(c.seq)
,h=r.party(c.by)?.role===`customer`&&!(`external`in c&&c.external)
,g=n.kind===`file`?n.event:p.file
,_=d!==``&&c.audience===`all`
,v=`cc`in c?c.cc:void 0
,y=c.type===`message`&&du(c)
,ee=[`entry`,h?`inbound`:`outbound`,_&&`on-channel`,p.isRetracted&&`retracted`]
;return o(`div`,{class:ee.filter(Boolean).join(` `),"data-status":m?.status,children:[`reply_to`in c&&c.reply_to!==void 0&&o(Y,{model:r,seq:c.reply_to}),`reply_to_id`in c&&c.reply_to_id&&o(cu,{model:r,id:c.reply_to_id}),o(`div`,{class:`entry-row`,children:[g?o(od,{file:g,model:r,isGone:p.isGone===!0}):s?o(cd,{event:c,model:r,amendment:p}):o(ti,{...e,row:a.value?td(n):n}),i.onQuote&&_&&!f&&o(x,{bare:!0,small:!0,class:`entry-action`,icon:st,iconLabel:F(`message.reply`),onClick:()=>i.onQuote?.(c.seq)}),i.canWrite&&!d&&!p.isRetracted&&c.type===`message`&&r.isMine(c.by)&&o(dd,{event:c,model:r}),i.onRedact&&o(ud,{event:c,amendment:p,isUnfolded:a.value,onRedact:i.onRedact})]}),p.caption&&o(sd,{text:p.caption}),i.Below&&h&&o(i.Below,{model:r,event:c}),o(`div`,{class:`entry-notes`,children:[o(ld,{event:c,amendment:p}),!d&&c.type===`message`&&c.email&&o(`span`,{children:F(`email.by`)}),!!v?.length&&o(`bdi`,{children:[`Cc: `,v.join(`, `)]}),y&&o(nd,{isUnfolded:a}),m&&o(id,{delivery:m,lacksReceipts:i.lacksReceipts===!0,hasSendDelay:i.hasSendDelay===!0,onResend:i.canWrite?()=>Q(r,`resend`,c.seq):void 0,onCancel:i.canWrite?()=>Q(r,`retract`,c.seq):void 0})]})]})}
function ad({rows:e,...t}){return o(`details`,{class:`events`,children:[o(`summary`,{children:ot(`event.folded`,{count:e.length})}),e.map(e=>o(Z,{...t,row:e},e.key))]})}
function Q(e,t,n){if(!(e instanceof dt))return;let r=e.thread.outbox.find(({frame:e})=>e.op===t&&e.seq===n)
;r&&r.state!==`refused`||(r&&e.withdraw(r),e.thread.post({op:t,seq:n}))
}
function od({file:e,model:t,isGone:n}){return o(lr,{event:e,model:t,isGone:n,isStaff:!0,author:q(e,t),whisper:sr(e,t),children:!n&&e.mime.startsWith(`audio/`)&&o(uu,{model:t,seq:e.seq,name:e.name})})}
function sd({text:e}){return o(`div`,{class:`entry-row`,children:o(`div`,{class:`message theirs customer`,children:o(`div`,{class:`what`,children:o(`p`,{class:`text`,dir:`auto`,children:o(nr,{text:e})})})})})}
function cd({event:e,model:t,amendment:n}){return o(`div`,{class:`message placeholder last theirs ${t.party(e.by)?.role??`system`}`,"data-seq":e.seq,children:[o(`div`,{class:`what`,children:e.type===`attachment_pending`?o(k,{children:[o(`p`,{class:`author`,children:q(e,t)}),o(lu,{event:e,failure:n.failure})]}):o(`p`,{class:`text soft`,children:F(`message.unsent`)})}),o(`span`,{class:`at`,children:o(`time`,{dateTime:e.at,title:u(e.at),children:ie(e.at)})})]})}
function ld({event:e,amendment:{reactions:t,isEdited:n,isRetracted:r}}){return o(k,{children:[[...t??[]].map(([e,t])=>o(`span`,{class:`reaction`,children:[o(`span`,{class:`unseen`,children:[F(`message.reaction`),` `]}),t]},e)),n&&o(`span`,{children:F(`message.edited`)}),r&&o(`span`,{children:F(`message.retracted`)}),e.type===`message`&&e.template&&o(`span`,{children:F(`message.template`,{name:s(e.template.key)})})]})}
function ud({event:e,amendment:n,isUnfolded:r,onRedact:i}){let a=uc(e,t(),n)
;return a?o(x,{bare:!0,small:!0,class:`entry-action`,icon:en,iconLabel:F(`message.redact`),onMouseDown:e=>e.preventDefault(),onClick:({currentTarget:t})=>i({...a,selected:sc(t.closest(`.entry`),r?``:ed(e))})}):null}
function dd({event:e,model:t}){let n=C(!1)
,r=C(0)
,i=oe(K(t).peek().service)?.retract_within_s??0
,a=Date.parse(e.at)+i*1e3
,s=i>0&&r.value!==a?a-rt.now():0
;return D(()=>{let e=s>0?setTimeout(()=>r.value=a,s):void 0
;return()=>clearTimeout(e)},[a]),s<=0?null:o(x,{bare:!n.value,small:!0,class:`entry-action`,onClick:()=>{n.value&&Q(t,`retract`,e.seq),n.value=!n.value
},onBlur:()=>n.value=!1,children:F(n.value?`message.retractSure`:`message.retract`)})}
var ef=48
,tf=e=>e.type===`linked`&&e.relation!==`merged_into`&&e.relation!==`redirected`
;async function nf(e,t){for(let n
 of new Set([``,t]))try{return await ni(e,n)}catch(e){if(!(e instanceof de)||e.retryable)throw e}return null}
async function rf(e,t){let n=[]
,r=new Set([e.session])
,i=[e]
;for(let{session:e,events:a}
of i)for(let o
 of a.peek().filter(tf)){if(r.has(o.linked_session)||r.size>ef)continue;let a=await nf(o.linked_session,t)
,s=a?.events.peek().some(t=>t.type===`linked`&&t.relation===`merged_into`&&t.linked_session===e)
;(o.relation!==`merged_from`||s!==!1)&&(r.add(o.linked_session),n.push({link:o,model:a}),a&&i.push(a))
}return n}
var af=2e3
;function of(e,t){let n=C([])
,r=e.events.value.findLast(tf)
;return D(()=>{if(!r)return;let i=new cn(()=>rf(e,t))
,a=i.data.subscribe(e=>{e&&(n.value=e)
})
,o=()=>!i.data.peek()?.some(({link:e})=>e.linked_session===r.linked_session)
,s=setTimeout(()=>o()&&void i.load(),af)
;return i.load(),()=>{clearTimeout(s),a(),i.cancel()
}},[e,t,r?.seq]),n}
function sf(e){return e.events.peek().map(e=>e.type===`data`?e.set:e.type===`created`?e.data:void 0).flatMap(e=>e?.[`customer.subject`]||[]).at(0)??``}
function cf({link:e,model:t}){if(!t)return[{kind:`line`,key:e.linked_session,event:e,text:F(`linked.unreadable`)}];let n=F(`linked.${e.relation}`,{subject:f(sf(t))})
;return ei(K(t).peek().events,{model:t,describe:e=>e.type===`attachment_pending`?e.name??``:null}).filter(({kind:e})=>e!==`day`).map(e=>({...e,key:`${t.session}.${e.key}`,linked:{model:t,label:n}}))}
function lf(e,t){if(t.length===0)return e;let n=[...e.filter(({kind:e})=>e!==`day`),...t.flatMap(cf)]
,r=e=>{let t=n[e]
;return t?`event`in t?t.event.at:r(e+1):``}
,i=n.map((e,t)=>({row:e,at:r(t)})).sort((e,t)=>Date.parse(e.at)-Date.parse(t.at))
;return i.flatMap(({row:e,at:t},n)=>{let r=i[n-1]
,a=!r||ne(r.at,t)!==0
,{linked:o}=e
,s=o&&!a&&r.row.linked?.model===o.model?{...e,linked:{...o,label:``}}:e
;return a?[{kind:`day`,key:`d${e.key}`,at:t},s]:[s]})}
var uf=[`data`,`identified`,`queued`,`joined`,`left`,`away`,`back`,`assigned`,`transferred`,`inbox_changed`,`parked`,`unparked`,`reply_deadline_missed`,`concluded`,`disposition`,`stopped`]
,df=e=>e?.kind===`line`&&uf.includes(e.event.type)
;function ep(e){let t=[]
;for(let n
 of e){let r=t.at(-1)
;df(r)&&df(n)&&n!==e.at(-1)?t[t.length-1]={...r,folded:[...r.folded??[r],n]}:t.push(n)
}return t}
function tp({model:t,describe:n=ri,canWrite:r,onQuote:i,Below:a,through:s=``,...c}){let{session:l}=t
,{channel:u}=K(t).value
,d=ct(()=>e(()=>K(t).value.events),[t])
,f=tn((e,t)=>{let r=ru(e,t)
;return r===void 0?n(e,t):r},[n])
,{data:p}=O(async()=>u?U(l):null,`${l} ${u}`)
,m=p.value?.capabilities!=null&&!p.value.receipts
,h=p.value?.kind===`email`
,g=of(t,s)
,_=C(null)
,v=oc(t)?e=>_.value={model:t,message:e}:void 0
;return o(X.Provider,{value:{canWrite:r,onQuote:i,Below:a,lacksReceipts:m,hasSendDelay:h,onRedact:v},children:[o(cr,{...c,model:t,events:d,Row:np,fold:e=>ep(lf(e,g.value)),describe:f,author:q,whisper:(e,t)=>sr(e.event,t),original:ii}),_.value&&o(lc,{..._.value,onClose:()=>_.value=null})]})}
function np(e){let{linked:t}=e.row
;return t?o(`div`,{class:`linked-entry`,children:[t.label&&o(`p`,{class:`small-text soft`,children:t.label}),o(X.Provider,{value:{},children:o(Z,{...e,model:t.model})})]}):o(Z,{...e})}
function rp({frame:e}){return e.template?F(`message.template`,{name:s(e.template)}):e.op===`resend`?F(`status.resend`):e.op===`retract`?F(`message.retract`):void 0}
function ip([e]){return e?.type===`created`&&e.data?.[`import.source`]?e.data:void 0}
var ap=`system.sample`
,op=an(!1)
,sp=e=>e.some(e=>e.type===`created`&&ap in e.data||e.type===`data`&&ap in e.set)
,cp=20
,lp=5
,up=3
,dp=200
;function em(e){let t=e.flatMap(e=>e.type===`joined`&&e.party.role===`customer`?[e.party]:[])
,n=al(e).events.filter(j)
,r=n.filter(e=>t.some(({party:t})=>t===e.by))
,i=ip(e)
,a=r.find(e=>!(`answer`in e&&e.answer))??(i&&n[0])
,o=e.map(e=>e.type===`created`?e.data:e.type===`data`?e.set:void 0).find(e=>e?.[`customer.subject`])?.[`customer.subject`]??i?.[`import.subject`]??``
,s=((a&&j(a))??``).slice(0,dp)
;return{nick:t[0]?.nick??``,subject:o,text:s,isSample:sp(e)}}
async function tm(e,t){let n=[]
;for(let r=0
,i=0
;r<lp&&t();r+=1){let t=await S(`GET /v1/sessions/{session}/events`,{path:{session:e},query:{from:i,limit:cp,wait:0}})
;if(n.push(...t.events),!t.more||em(n).text)break;i=t.next
}return em(n)}
var $=[]
;function nm(e,t){let n=($.length<up?Promise.resolve():$.shift()??Promise.resolve()).then(()=>dn(()=>tm(e,t))).catch(()=>null)
;return $.push(n),n}
export{co as A,ea as B,is as C,uo as D,ts as E,aa as F,na as G,di as H,F as I,si as J,ra as K,ui as L,z as M,R as N,ao as O,L as P,N as R,ss as S,ns as T,ta as U,M as V,ia as W,oi as Y,ds as _,ip as a,us as b,Y as c,U as d,il as f,tc as g,ac as h,op as i,so as j,oo as k,K as l,el as m,em as n,tp as o,rl as p,ci as q,sp as r,rp as s,nm as t,H as u,ec as v,rs as w,V as x,ls as y,li as z};