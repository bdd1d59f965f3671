const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./contact-NewMessage.js`,`./shared.js`,`./shared.css`,`./talk.js`,`./talk.css`]))=>i.map(i=>d[i])
;import{$r as e,An as t,Ar as n,At as r,Bt as i,Cn as a,Cr as o,Dr as s,En as c,Et as l,F as u,Ft as d,It as f,Jt as p,K as m,Ln as h,Lr as g,Mn as _,Mr as v,Mt as y,Nn as ee,Or as te,Pr as ne,Pt as re,Qr as ie,Rr as ae,Rt as b,Tt as x,Un as oe,Ur as S,Xn as C,Xr as se,Yr as ce,Z as le,Zr as ue,at as de,br as w,cn as et,ei as tt,er as nt,ft as rt,gr as it,hn as T,hr as at,ii as E,ir as ot,jn as D,kr as st,ln as ct,lt,mr as ut,oi as dt,on as en,pt as O,q as tn,qr as k,qt as nn,ri as A,sn as rn,ti as an,tn as on,tr as sn,ur as cn,ut as ln,vt as un,wn as dn,yt as j,zr as M,zt as er}from"./shared.js";import{E as tr,M as nr,O as rr,a as ir,b as N,d as ar,f as or,h as sr,k as cr,l as lr,m as ur,p as dr,r as ei,s as ti,u as ni,w as ri,x as ii}from"./talk.js";var ai=new Map([[`whatsapp`,en],[`twilio`,T],[`smpp`,T],[`sms`,T],[`email`,on],[`telegram`,rn],[`instagram`,re]])
,oi=e=>ai.get(e)??y
;function si({channel:e,...t}){let n=e?oi(D(e)?.kind??e):dn
;return c(n,{...t})}
function ci({channel:e,bare:t}){if(!e)return null;let n=_(e)
;return c(`span`,{class:`channel-badge`,title:n,children:[!t&&c(si,{channel:e,size:`small`}),c(`span`,{class:`cut`,dir:`auto`,children:n})]})}
var P=`customer.subject`
,F=`system.cc`
,li=`staff.email_cc`
,ui=`system.written_to`
,I=(e=``)=>e.split(/[\s,;<>"]+/).filter(t=>e.includes(`<`)?t.includes(`@`):t)
,L=e=>/^[^@<>()[\]:"*\\]+@[\p{L}\p{N}-]+(\.[\p{L}\p{N}-]+)+$/u.test(e)
,di=e=>e.startsWith(`unverified:`)
,ea=e=>e.replace(/^(unverified:)?(service=.*:)?/,``)
,R={"status.sending":`Sending`,"status.retrying":`Not sent yet, retrying`,"status.sent":`Sent`,"status.delivered":`Delivered`,"status.read":`Read`,"status.skipped":`Not sent`,"status.failed":`Failed`,"status.duplicated":`Possibly sent twice`,"status.fallback":`Simplified for this channel`,"status.final":`This channel does not report delivery or reading, so Sent is the final status.`,"status.code":`Provider code: {code}`,"status.resend":`Resend`,"status.cancel":`Cancel sending`,"reason.unavailable":`The provider is unavailable.`,"reason.rate_limited":`The provider's rate limit was reached.`,"reason.credentials":`The provider rejected our account. Tell an administrator.`,"reason.timeout":`The provider did not confirm the message, but it may have arrived.`,"reason.reply_window_closed":`The reply window was closed.`,"reason.quota_exceeded":`No messages were left until the customer writes again.`,"reason.opted_out":`The customer has opted out.`,"reason.unreachable":`The customer cannot be reached at this address.`,"reason.unsupported":`The channel cannot carry this content.`,"reason.template":`The provider rejected the template or its values.`,"reason.rejected":`The provider rejected the message.`,"reason.expired":`It could not be sent in time.`,"reason.unconfigured":`The channel is no longer configured.`,"reason.automatic_limit":`Automatic messages to this address are paused to prevent a loop.`,"reason.cancelled":`It was canceled or no longer needed.`,"message.edited":`Edited`,"message.unsent":`The customer unsent this message`,"message.retracted":`Retracted`,"message.retract":`Retract`,"message.retractSure":`Retract this message?`,"message.redact":`Redact`,"redact.title":`Redact a message`,"redact.titleField":`Redact a text`,"redact.wholeField":`Redact whole text`,"redact.data":`Redact customer data`,"redact.select":`Select the text to remove, or select nothing to remove all of it`,"redact.result":`Result`,"redact.selection":`Redact selection`,"redact.whole":`Redact whole message`,"redact.versions":`The message was edited. Its earlier versions are redacted completely.`,"redact.warning":`This cannot be undone. Copies that were already sent to other systems stay there.`,"message.reply":`Reply with a quote`,"message.reaction":`Reaction:`,"message.template":`Template: {name}`,"message.fromApp":`Sent from the {app} app`,"message.fromOtherApp":`Sent from another app`,"quote.label":`In reply to`,"quote.missing":`An earlier message`,"quote.drop":`Remove the quote`,"file.unnamed":`File`,"file.pending":`Receiving the file`,"file.failed.unavailable":`The file could not be downloaded. Ask the customer to send it again.`,"file.failed.too_large":`The file is too large and was not stored.`,"file.failed.type":`Files of this type are not accepted.`,"file.failed.infected":`The virus scanner rejected the file.`,"file.failed.not_allowed":`This conversation accepts no more files.`,"file.unplayable":`This browser cannot play the recording. Download it to listen.`,"event.optedOut":`The customer opted out of messages on this channel`,"event.optedIn":`The customer accepts messages again`,"event.entry":`The customer came from: {entry}`,"event.emailed":`Unread messages were emailed to the customer`,"event.emailDelayed":`The email to the customer is delayed and will be retried`,"event.emailBounced":`The mail server rejected the customer's email address`,"event.emailFailed":`Unread messages could not be emailed to the customer`,"window.days":`{count} days left to reply`,"window.hours":`{count} h left to reply`,"window.minutes":`{count} min left to reply`,"window.quota":`{left} of {limit} messages left`,"closed.window":`The reply window is closed.`,"closed.quota":`No messages are left.`,"closed.optedOut":`The customer has opted out. Nothing can be sent on this channel until they opt in again.`,"closed.useTemplate":`Until the customer writes, you can only send a template. Your draft is kept.`,"closed.wait":`You can reply when the customer writes again. Your draft is kept.`,"sms.segments":{one:`{count} SMS segment`,other:`{count} SMS segments`},"sms.ucs2":`{character} forces UCS-2, which has shorter segments`,"fallback.menu":`This channel shows the choices as a numbered menu:`,"fallback.cards":`This channel sends the cards one by one:`,"fallback.link":`This channel shows the link as text:`,"fallback.form":`This channel has no forms, and sends only the text:`,"fallback.markup":`WhatsApp receives the formatting in its own notation:`,"fallback.plain":`This channel has no formatting, and sends:`,"fallback.file":`This channel sends the file as a link.`,"template.open":`Template`,"template.choose":`Choose a template`,"template.title":`Send a template`,"template.value":`Value {number}`,"template.preview":`Preview`,"template.send":`Send template`,"new.title":`New message`,"new.channel":`Channel`,"new.phone":`Phone number`,"email.to":`To: {address}`,"email.subject":`Subject: {subject}`,"email.cc":`Cc recipients will not get your reply: {addresses}`,"email.unverified":`Unverified sender: someone else may have used this address.`,"email.hint":`Write an email. Alt+Enter sends it.`,"email.by":`By email`,"email.unfold":`Show quoted text`,"email.fold":`Hide quoted text`,"email.writtenTo":`Sent to {address}`,"email.addCc":`Add an address`,"email.add":`Add {address}`,"email.remove":`Remove {address}`,"email.badCc":`Cc takes up to ten addresses, such as ann@example.com.`,"email.forward":`Forward by email`,"email.forwarded":`Forwarded by email`,"linked.merged_from":`Merged: {subject}`,"linked.forward_answered":`Forward, not visible to the customer: {subject}`,"linked.reopens":`Before reopening`,"linked.unreadable":`A linked conversation was erased, or you may not read it.`,"email.source":`Original conversation`,"email.copy":`Latest forward`,"redact.forwarded":`Messages were forwarded. The stored copies are redacted too, but not the sent emails.`,"new.to":`To`,"new.subject":`Subject`,"new.include":`Messages and files to include`,"new.openSubject":`This person already has an open conversation with this subject.`,"new.badAddress":`Enter one recipient's address, such as ann@example.com.`,"new.badSelection":`Select 1 to 100 messages or files.`,"new.address":`Address`,"new.name":`Customer's name`,"new.optional":`optional`,"new.kind":`Send`,"new.text":`Text`,"new.message":`Message`,"new.needsWindow":`This channel accepts text only if the customer has written recently.`,"new.send":`Send`,"new.open":`This customer already has an open conversation on this channel.`,"new.blocked":`This customer is blocked. Unblock them first.`,"block.open":`Block`,"block.title":`Block {name}?`,"block.channel":`This ends the conversation. New messages from this address are dropped until the block expires.`,"block.web":`This ends the conversation. New chats of this contact close at once until the block expires.`,"block.for":`Duration`,"block.days":{one:`{count} day`,other:`{count} days`},"block.until":`Blocked until {time}`,"block.lift":`Unblock`}
,z=ae(R,{de:()=>g(()=>import(`./channels-de.js`),[],import.meta.url)})
,ta=10
;function na({outbox:e},t){return I(e.value.flatMap(({frame:e,state:t})=>e.op===`data`&&t!==`refused`?e.set?.[`staff.email_cc`]??[]:[]).at(-1)??t[`staff.email_cc`]).filter(L)}
function ra({model:e,data:t}){let n=na(e,t)
,r=[...n,...I(t[ui])]
,i=I(t[F]).filter(e=>L(e)&&!r.includes(e))
,a=t=>e.thread.post({op:`data`,set:{[li]:t.join(`, `)}})
,o=e=>{let t=[...new Set([...n,...I(e.value)])]
;if(t.length>ta||!t.every(L))return e.setCustomValidity(z(`email.badCc`));t.length>n.length&&a(t),e.value=``
}
;return c(`fieldset`,{class:`email-cc`,"aria-label":`Cc`,children:[`Cc:`,n.map(e=>c(`span`,{class:`chip`,children:[c(`bdi`,{class:`cut`,children:e}),c(x,{bare:!0,small:!0,icon:er,iconLabel:z(`email.remove`,{address:e}),onClick:()=>a(n.filter(t=>t!==e))})]},e)),i.slice(0,ta-n.length).map(e=>c(x,{bare:!0,small:!0,icon:et,onClick:()=>a([...n,e]),children:c(`span`,{class:`cut`,children:z(`email.add`,{address:e})})},e)),c(`input`,{inputMode:`email`,autocomplete:`off`,"aria-label":z(`email.addCc`),placeholder:z(`email.addCc`),onInput:({currentTarget:e})=>e.setCustomValidity(``),onBlur:({currentTarget:e})=>o(e),onKeyDown:e=>{e.key!==`Enter`||e.isComposing||(e.preventDefault(),o(e.currentTarget),e.currentTarget.reportValidity())
}})]})}
function ia({model:e,channel:t,data:n}){let r=t?.kind===`email`?t.address:``
,[i,a]=[n[P],n[F]]
,{value:o}=e.events
,s=o[0]?.by_staff&&!o.some(e=>e.type===`message`&&e.email)
,l=t?.forwarded_from??n[`system.continues`]
;return c(`div`,{class:`channel-status email-header`,children:[r&&c(`span`,{class:`cut`,children:z(`email.to`,{address:M(ea(r))})}),r&&i&&c(`span`,{class:`cut`,title:i,children:z(`email.subject`,{subject:(s&&t?.cc?``:`Re: `)+M(i)})}),l&&c(`a`,{href:le({open:l}),children:z(`email.source`)}),n[`system.forwarded_to`]&&c(`a`,{href:le({open:n[`system.forwarded_to`]}),children:z(`email.copy`)}),di(r)&&c(`span`,{class:`caution`,children:z(`email.unverified`)}),t?.cc&&c(ra,{model:e,data:n}),a&&!t?.cc&&c(`span`,{class:`caution cut`,title:a,children:z(`email.cc`,{addresses:M(a)})})]})}
var B=e=>e.filter(e=>e?.trim()).join(`
`)
;function V(e,t,n){let r=t?.items[0]
;if(!t||!r)return null;switch(t.type){case`quick_replies`:case`list`:case`time`:return aa(t,n)?null:{kind:`menu`,text:B([nr(e,t),sa(t.items)])};case`cards`:return oa(t,n)?null:{kind:`cards`,text:ca(nr(e,t),t)};case`link`:return n.link&&r.url?null:la(e,r);case`media`:return r.file||ua(r.url)&&n.files.length>0?null:la(e,r);case`form`:return n.forms?null:{kind:`form`,text:e}}}
function aa({type:e,items:t,multiple:n},r){let i=e=>e!==null&&t.length>=e.min_items&&t.length<=e.max_items&&(e.multiple||!n)
;return i(r.quick_replies)||i(r.list)||e===`time`&&i(r.time)}
function oa({items:e},{cards:t}){return!t||e.length<t.min_cards||e.length>t.max_cards?!1:e.every(({actions:e=[]})=>e.length<=t.max_actions)}
function sa(e,t=1){return B(e.flatMap(({title:n,text:r,section:i},a)=>[i===e[a-1]?.section?void 0:i,`${t+a}. ${n}${r?` - ${r}`:``}`]))}
function ca(e,{items:t}){let n=1
;return[e,...t.map(({title:e,text:t,image:r,actions:i=[]})=>{let a=i.filter(({url:e})=>!e)
,o=i.filter(({url:e})=>e).map(e=>`${e.title}: ${e.url}`)
;return n+=a.length,B([e,t,r,...o,sa(a,n-a.length)])})].filter(Boolean).join(`

`)}
function la(e,{title:t,text:n,url:r}){return{kind:`link`,text:B([e,...[t,n,r].filter(t=>t&&!e.includes(t))])}}
var ua=(e=``)=>/^[^?#]*\.(jpe?g|png)([?#]|$)/i.test(e)
;function da(e,t){if(!e)return null;let{window:n,quota:r,opted_out:i}=e
;return i?`optedOut`:n?!n.closes_at||Date.parse(n.closes_at)<=t?`window`:r?.left===0?`quota`:n.open?null:`window`:null}
function H(e,t){return t===`open`?e:(cr(),rr(e,t===`whatsapp`?`whatsapp`:`plain`))}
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
var U=e=>e===`twilio`||e===`smpp`
;function io({obstacle:e,onTemplate:t}){let n=e===`optedOut`
;return c(`div`,{class:`channel-notice`,role:`status`,children:[c(n?a:b,{}),c(`p`,{children:n?z(`closed.optedOut`):c(E,{children:[c(`b`,{children:z(`closed.${e}`)}),` `,z(t?`closed.useTemplate`:`closed.wait`)]})}),!n&&t&&c(x,{small:!0,onClick:t,children:z(`template.choose`)})]})}
function ao({channel:e,text:t,content:n}){let{window:r,quota:i,kind:a,capabilities:o}=e
,s=H(t,a)
,l=r?.closes_at
,u=l&&function(e,t){let n=Math.floor((Date.parse(e)-t)/6e4)
;return n>=2880?{unit:`days`,count:Math.floor(n/1440)}:n>=60?{unit:`hours`,count:Math.floor(n/60)}:{unit:`minutes`,count:Math.max(1,n)}}(l,de.value)
;return c(`p`,{class:`channel-status`,children:[l&&u&&c(`span`,{class:u.unit===`minutes`?`running-out`:``,title:st(l),children:z(`window.${u.unit}`,{count:u.count})}),i&&c(`span`,{class:i.left<=1?`running-out`:``,children:z(`window.quota`,i)}),U(a)&&c(oo,{text:(o&&V(s,n,o)?.text)??s})]})}
function oo({text:e}){if(!e.trim())return null;let{segments:t,forcesUcs2:n}=ro(e.trim())
;return c(E,{children:[c(`span`,{children:z(`sms.segments`,{count:t})}),n&&c(`span`,{children:z(`sms.ucs2`,{character:M(function(e){let t=`U+${(e.codePointAt(0)??0).toString(16).toUpperCase().padStart(4,`0`)}`
;return/[\p{C}\p{Z}\p{M}]/u.test(e)?t:`${e} (${t})`}(n))})})]})}
function so({channel:e,text:t,content:n,hasFile:r}){let{capabilities:i,kind:a}=e
,o=H(t,a)
,s=o===t?null:{kind:a===`whatsapp`?`markup`:`plain`,text:o}
,l=(i&&V(o,n,i))??s
;return c(E,{children:[l&&c(`figure`,{class:`channel-preview`,children:[c(`figcaption`,{children:z(`fallback.${l.kind}`)}),c(`p`,{dir:`auto`,tabIndex:0,children:l.text})]}),r&&i?.files.length===0&&c(`p`,{class:`channel-status`,children:z(`fallback.file`)})]})}
var co=/\{\{\s*(\d+)\s*\}\}/g
,lo=e=>Math.max(0,...Array.from(e.matchAll(co),([,e])=>Number(e)))
,uo=(e,t)=>e.replace(co,(e,n)=>t[Number(n)-1]?.trim().replace(/\s+/g,` `)||e)
;function es(e,t){let n=e.split(/\{\{\s*nick\s*\}\}/)
;return n.some(e=>/\{[{%]/.test(e))?``:n.join(t)}
var ts=e=>({template:String(e.get(`template`)),values:e.getAll(`value`).map(String)})
;function ns({templates:e}){let t=S(``)
,r=S({})
,i=e.find(e=>e.key===t.value)??e[0]
;if(!i)return null;let a=e=>`${i.key} ${e}`
,o=i.values.map((e,t)=>r.value[a(t)]??e)
;return c(E,{children:[c(l,{name:`template`,label:z(`template.open`),value:i.key,choices:e.map(e=>({value:e.key,label:`${w(e.key)} (${n(e.language.replace(`_`,`-`))})`})),onChange:({currentTarget:e})=>t.value=e.value}),o.map((e,t)=>c(l,{name:`value`,label:z(`template.value`,{number:t+1}),value:e,required:!0,autocomplete:`off`,onInput:({currentTarget:e})=>r.value={...r.value,[a(t)]:e.value}},a(t))),c(`figure`,{class:`channel-preview`,children:[c(`figcaption`,{children:z(`template.preview`)}),c(`p`,{dir:`auto`,children:uo(i.text,o)})]})]})}
function rs({templates:e,onSend:t,onClose:n}){return c(j,{title:z(`template.title`),action:z(`template.send`),onSubmit:e=>{t(ts(e)),n()
},onClose:n,children:c(ns,{templates:e})})}
var is=[1,7,30,90,365]
,as=7
;function os({session:e,name:t,isOnChannel:n,revision:i}){let a={session:e}
,o=O(()=>C(`GET /v1/sessions/{session}/block`,{path:a}),e,i)
,l=S(!1)
,{busy:u,error:d,run:f}=rt()
,p=e=>f(async()=>{let t=await e()
;o.cancel(),o.data.value=t,l.value=!1
})
,m=e=>()=>{d.value=``,l.value=e
}
,h=e=>p(()=>ot(`PUT /v1/sessions/{session}/block`,{path:a,body:{for:`${e.get(`days`)}d`}}))
,g=()=>p(()=>ot(`DELETE /v1/sessions/{session}/block`,{path:a}))
;if(!o.data.value)return null;let{until:_}=o.data.value
;return c(E,{children:[c(`div`,{class:_?`block-control blocked`:`block-control`,children:[_&&c(`span`,{class:`grow`,title:st(_),children:z(`block.until`,{time:s(_)})}),c(x,{small:!0,..._?{}:{bare:!0,icon:r},onClick:_?g:m(!0),children:z(_?`block.lift`:`block.open`)})]}),l.value?c(j,{title:z(`block.title`,{name:M(t)}),action:z(`block.open`),disabled:u.value,error:d.value,onSubmit:h,onClose:m(!1),children:[c(`p`,{children:z(n?`block.channel`:`block.web`)}),c(ss,{})]}):c(un,{text:d.value})]})}
function ss(){let e=S(String(as))
;return c(l,{name:`days`,label:z(`block.for`),value:e.value,choices:is.map(e=>({value:String(e),label:z(`block.days`,{count:e})})),onChange:({currentTarget:t})=>e.value=t.value})}
var W=({channel:e},{identifiers:t})=>t.find(({kind:t,scope:n})=>t===`channel`&&n===e)?.value
,cs=({kind:e,can_start:t})=>e===`email`&&t
,ls=(e=[],t)=>e.filter(e=>t.forward?cs(e):e.can_start||W(e,t))
;function us(e,t){let n=t.identifiers.filter(({kind:t})=>t===(e.kind===`email`?`email`:`phone`))
;return W(e,t)??(n.find(({verified:e})=>e)??n[0])?.value??``}
var G=({kind:e})=>e===`whatsapp`||U(e)
,ds=(e,t)=>e.find(({channel:e})=>e===t.channel)??e.find(e=>G(e)&&us(e,t))??e.find(e=>W(e,t))??e.find(G)??e[0]
;function ec({recipient:e,onOpen:t}){return!h()||ls(ee.value?.channels,e).length===0?null:c(x,{small:!0,icon:y,onClick:()=>t(e),children:z(`new.title`)})}
var tc=lt(async()=>(await g(async()=>{let{NewMessageDialog:e}=await import(`./contact-NewMessage.js`)
;return{NewMessageDialog:e}},__vite__mapDeps([0,1,2,3,4]),import.meta.url)).NewMessageDialog)
;function nc(e,{from:t,to:n}){if(t>=n)return[];let r=(e.codePointAt(t-1)??0)>65535
;return[{start:[...e.slice(0,t)].length-Number(r),end:[...e.slice(0,n)].length}]}
function rc(e,t){if(!t?.text)return{from:0,to:0};let{before:n,text:r}=t
,i=ic(n+r,r).length-1
,a=ic(e,r)[i]
;return a===void 0?{from:0,to:0}:{from:a,to:a+r.length}}
function ic(e,t){let n=[]
;for(let r=e.indexOf(t)
;r>=0;r=e.indexOf(t,r+1))n.push(r);
return n}
var ac=ce(0)
,oc=e=>e instanceof m&&h()&&(sn.value||nt.value)
;function sc(e,t=``){let n=getSelection()
;if(!n?.rangeCount)return null;let r=n.getRangeAt(0)
,i=[...e?.querySelectorAll(`.message .text`)??[]].find(e=>e.contains(r.commonAncestorContainer))
;if(!i)return null;let a=new Range
;return a.setStart(i,0),a.setEnd(r.startContainer,r.startOffset),{before:t+a.toString(),text:r.toString()}}
async function cc(e,{versions:t,field:n},r){let i=n?{field:n}:{}
;for(let n
 of t){let a=n===t.at(-1)?r:[]
,o={session:e.session,seq:n}
;await C(`POST /v1/sessions/{session}/messages/{seq}/redact`,{path:o,body:a.length?{...i,ranges:a}:i}),e.showRedaction({...i,of:n,ranges:a}),ac.value+=1
}}
function lc({model:t,message:n,onClose:r}){let{versions:i,text:a,selected:o}=n
,s=an()
,l=e(null)
,u=S(rc(a,o))
,{busy:d,error:f,run:p}=rt()
,m=a.replaceAll(`\r`,` `)
;tt(()=>{l.current?.focus(),l.current?.setSelectionRange(u.peek().from,u.peek().to)
},[]);
let h=({currentTarget:e})=>{u.value={from:e.selectionStart,to:e.selectionEnd}
}
,g=t.events.value.some(e=>e.type===`data`&&e.set[`system.forwarded_to`])
,_=nc(a,u.value)
;return c(j,{title:z(n.field?`redact.titleField`:`redact.title`),action:z(_.length?`redact.selection`:n.field?`redact.wholeField`:`redact.whole`),disabled:d.value,error:f.value,onSubmit:()=>void p(()=>cc(t,n,_).then(r)),onClose:r,children:[c(`div`,{class:`labelled`,children:[c(`label`,{class:`label`,for:s,children:z(`redact.select`)}),c(`textarea`,{id:s,ref:l,class:`field`,rows:4,dir:`auto`,inputMode:`none`,spellcheck:!1,"aria-readonly":`true`,value:m,onBeforeInput:e=>e.preventDefault(),onInput:({currentTarget:e})=>e.value=m,onSelect:h,onKeyUp:h,onClick:h})]}),c(`div`,{class:`labelled`,children:[c(`span`,{class:`label`,children:z(`redact.result`)}),c(`p`,{class:`redacted-preview`,dir:`auto`,children:it(a,_)})]}),i.length>1&&!n.field&&c(`p`,{children:z(`redact.versions`)}),g&&c(`p`,{children:z(`redact.forwarded`)}),c(`p`,{class:`soft`,children:z(`redact.warning`)})]})}
function uc(e,t,{edits:n=[],caption:r,file:i}={}){let a=(t,n)=>n?{versions:[e.seq],text:n,field:t}:null
;return e.type===`message`||e.type===`note`?{versions:[e.seq,...n],text:e.text}:r?{versions:n,text:r}:t?e.type===`consult_requested`?a(`note`,e.note):e.type===`attachment_pending`?i?{versions:[...e.name?[e.seq]:[],i.seq],text:i.name,field:`name`}:a(`name`,e.name):e.type===`notice`?e.kind===`url`?a(`url`,e.url):e.kind===`file`?a(`name`,e.name):null:null:null}
function dc(e){let t=(e,t,n={})=>Object.entries(n).map(([n,r])=>({versions:[e],text:r,field:t+n}))
;return e.flatMap(e=>{let{seq:n}=e
;return e.type===`created`?[...t(n,`contact.`,e.contact),...t(n,`data.`,e.data)]:e.type===`joined`&&e.party.role===`customer`?t(n,``,{nick:e.party.nick}):e.type===`notice`&&e.kind===`nick`?t(n,``,{nick:e.nick}):`cc`in e&&e.cc?t(n,``,{cc:e.cc.join(`, `)}):e.type===`data`?t(n,`data.`,e.set):[]}).filter(({text:e})=>/[^*]/.test(e))}
function el({model:e}){let n=S(null)
;if(!oc(e)||!t())return null;let r=dc(e.events.value)
;return c(E,{children:[r.length>0&&c(u,{label:z(`redact.data`),icon:nn,children:c(`div`,{class:`redact-values`,children:r.map(e=>c(x,{bare:!0,onClick:()=>n.value=e,children:c(`span`,{class:`cut`,children:[e.field===`nick`?z(`new.name`):lr(e.field.replace(/^\w+\./,``)),`:`,` `,c(`bdi`,{children:e.text})]})},`${e.versions} ${e.field}`))})}),n.value&&c(lc,{model:e,message:{...n.value,selected:null},onClose:()=>n.value=null})]})}
var K=([e])=>e?.type===`created`&&e.channel||``
,q=e=>C(`GET /v1/sessions/{session}/channel`,{path:{session:e}})
,tl=[`attachment_pending`,`reaction`,`opt_out_changed`,`resend_requested`]
,nl=new WeakMap
;function rl(t){let{session:n,events:r,outbox:i}=t
,a=nl.get(t)??new ln(()=>q(n))
;nl.set(t,a);
let o=K(r.value)
,s=r.value.findLast(e=>N(e)!==null||tl.includes(e.type))
,c=i.value.findLast(({state:e})=>e===`refused`)
,l=o!==``&&!a.data.value&&!a.problem.value
,u=e(``)
;return o&&!(l&&u.current)&&(u.current=`${s?.seq} ${c?.n}`),A(()=>(o&&a.load(),()=>a.cancel()),[a,o,u.current]),l?void 0:a.data.value}
var il=e=>se(()=>k(()=>da(e,de.value)),[e]).value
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
var J=[void 0,`sent`,`delivered`,`read`]
,Y=(e,t)=>e&&J.indexOf(e)>J.indexOf(t)?e:t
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
,s=n===`sent`?Y(e.reached,`sent`):e.reached
;if(e.status===`failed`)return{...o,reached:s};let c=s!==void 0||o.duplicated||e.reason===`timeout`
;if(n===`skipped`&&c)return{...o,status:`skipped`,reason:`timeout`};let l={sent:r?`sending`:Y(s,`sent`),unknown:`sending`,retrying:`retrying`,failed:`failed`,skipped:`skipped`}
;return{...o,status:l[n]??e.status,reached:s,reason:i,code:a}}
function ul(e,t){let{of:n,status:r,reason:i,code:a}=t
,o=e.get(n)
;if(o){if(r===`failed`)e.set(n,{...o,status:r,reason:i,code:a});
else if(e.set(n,dl(o,r)),t.up_to)for(let[t,n]
of e)n.position<o.position&&(n.status===`sent`||n.status===`delivered`)&&e.set(t,dl(n,r))
}}
function dl(e,t){let n=Y(e.reached,t)
;return(e.status===`failed`||e.status===`skipped`?!e.reached:J.some(t=>t===e.status))?{...e,status:n,reached:n,reason:void 0,code:void 0}:{...e,reached:n}}
var eu=new WeakMap
;function X(e){let t=eu.get(e)??k(()=>{let{value:t}=e.events
,n=t[0]?.type===`created`?t[0].service:``
;return{...al(t),channel:K(t),service:n,deliveries:sl(t)}})
;return eu.set(e,t),t}
var tu=[`referral_title`,`referral_text`,`referral_ref`,`intent`,`group`,`referral_type`,`referral_id`]
;function nu(e,t){switch(e.type){case`message_deleted`:return z(`message.unsent`);case`attachment_pending`:return e.name||z(`file.unnamed`);case`data`:{let n=e.set[F]
;if(n)return`Cc: ${M(n)}`;if(e.set[`system.forwarded_to`])return z(`email.forwarded`);if(e.set[`system.written_to`])return z(`email.writtenTo`,{address:M(e.set[ui])});if(`staff.email_cc`in e.set||e.removed?.includes(`staff.email_cc`))return null;let r=e.set[P]
;if(r&&D(X(t).peek().channel)?.kind===`email`)return z(`email.subject`,{subject:M(r)});let i=tu.flatMap(t=>e.set[`system.${t}`]??[]).slice(0,2)
;return i.length>0?z(`event.entry`,{entry:i.map(M).join(` · `)}):void 0}case`opt_out_changed`:return z(e.opted_out?`event.optedOut`:`event.optedIn`);case`delivery_recorded`:{let n=t.events.peek().find(t=>t.type===`delivery_target_added`&&t.target===e.target)
;return n?.type!==`delivery_target_added`||n.kind!==`email`?null:e.outcome===`sent`?z(`event.emailed`):e.outcome===`retrying`?z(`event.emailDelayed`):e.reason===`unreachable`?z(`event.emailBounced`):e.outcome===`failed`?z(`event.emailFailed`):null}case`attachment_failed`:case`delivery_status`:case`delivery_target_added`:case`delivery_target_removed`:case`message_edited`:case`message_redacted`:case`reaction`:case`resend_requested`:case`superseded`:return null;default:e.type
}}
var ru=new Map([[`whatsapp`,`WhatsApp`],[`messenger`,`Messenger`],[`instagram`,`Instagram`],[`x`,`X`]])
;function Z(e,t){if(!(`external`in e&&e.external))return ir(e,t);let n=ru.get(D(X(t).peek().channel)?.kind)
;return n?z(`message.fromApp`,{app:n}):z(`message.fromOtherApp`)}
var iu=16
,Q=new Map
;function au(e,t){let n=`${e} ${t}`
,r=Q.get(n)??ei(e,t).finally(()=>Q.delete(n))
;return Q.set(n,r),r}
async function ou(e,t){let n=e.files?.through||(sn.peek()?``:e.session)
;for(let r=e
,i=0
;i<iu;i+=1){let[e]=r.events.peek()
,i=e?.type===`created`&&e.reopens
;if(!i)break;r=await au(i,n).catch(e=>{if(n&&e instanceof ut&&!e.retryable)return au(i,``);throw e});
let a=r.events.peek().find(e=>e.id===t)
;if(a)return{model:r,seq:a.type===`delivery_recorded`?a.of:a.seq}}return null}
function $({model:e,seq:t}){let{bySeq:n,amendments:r}=X(e).value
,i=n.get(t)
,a=i?.type===`attachment_pending`?r.get(t)?.file??i:i
,o=e.party(i?.by)
;return c(`blockquote`,{class:`quote`,children:[c(`span`,{class:`unseen`,children:[z(`quote.label`),` `]}),o?.nick&&c(`b`,{children:ri(o)}),c(`span`,{class:`cut`,dir:`auto`,children:(a&&(N(a)??nu(a,e)))??z(`quote.missing`)})]})}
function su({model:e,id:t}){let{data:n}=O(()=>ou(e,t),`${e.session} ${t}`)
;return c($,{...n.value??{model:e,seq:0}})}
function cu({event:e,failure:t}){let n=t&&(`file.failed.${t}`in R?t:`unavailable`)
;return c(E,{children:[c(`p`,{class:`row`,children:[c(p,{size:`large`}),c(`span`,{class:`cut`,dir:`auto`,children:e.name||z(`file.unnamed`)}),e.bytes!==void 0&&c(`span`,{class:`soft`,children:ne(e.bytes)})]}),c(`p`,{class:`small-text ${n?`trouble`:`soft`}`,children:z(n?`file.failed.${n}`:`file.pending`)})]})}
function lu({model:t,seq:n,name:r}){let i=S(``)
,a=S(!1)
,o=e(null)
,s=e=>t.files?.link(n,e).then(t=>i.value=t.playable?`${t.url}${e?`#${Date.now()}`:``}`:``,()=>i.value=``)
;return A(()=>void s(!1),[n]),a.value?c(`p`,{class:`small-text soft`,children:z(`file.unplayable`)}):i.value?c(`audio`,{controls:!0,preload:`metadata`,src:i.value,"aria-label":r,onError:({currentTarget:e})=>{a.value=o.current!==null,o.current={time:e.currentTime,wasPlaying:!e.paused},a.value||s(!0)
},onLoadedData:({currentTarget:e})=>{let t=o.current
;o.current=null,t&&(e.currentTime=t.time),t?.wasPlaying&&e.play().catch(()=>{})
}}):null}
var uu=e=>ii(e)!==e.text
,du=e=>e.type===`message`&&e.new_text?[...e.text].slice(0,e.new_text.start).join(``):``
;function ed(e){if(e.kind!==`message`||e.event.type!==`message`)return e;let{new_text:t,...n}=e.event
;return{...e,event:n}}
function td({isUnfolded:e}){return c(x,{bare:!0,small:!0,class:`quote-toggle`,"aria-expanded":e.value,onClick:()=>e.value=!e.value,children:z(e.value?`email.fold`:`email.unfold`)})}
var nd={sending:b,retrying:b,sent:d,delivered:f,read:f,skipped:er,failed:a}
;function rd({delivery:e,lacksReceipts:t,hasSendDelay:n,onResend:r,onCancel:a}){let{status:o,reached:s,reason:l,code:u,duplicated:d,fallback:f,isBlocked:p}=e
,m=nd[o]
,h=o===`sent`&&t
,g=o===`failed`
,_=l&&`reason.${l}`in R?z(`reason.${l}`):``
;return c(E,{children:[f&&c(`span`,{children:z(`status.fallback`)}),d&&s&&c(`span`,{children:[c(i,{size:`small`}),` `,z(`status.duplicated`)]}),g&&s&&s!==`sent`&&c(`span`,{children:z(`status.${s}`)}),c(`span`,{class:`delivery ${o}`,title:h?z(`status.final`):u&&z(`status.code`,{code:u}),children:[c(m,{size:`small`}),` `,z(`status.${o}`),_&&`${o===`retrying`?`.`:`:`} ${_}`,h&&c(`span`,{class:`unseen`,children:[`. `,z(`status.final`)]})]}),g&&r&&c(x,{small:!0,onClick:r,children:z(`status.resend`)}),(o===`retrying`||p||n&&o===`sending`)&&a&&c(x,{small:!0,onClick:a,children:z(`status.cancel`)})]})}
var id=dt({})
;function ad(e){let{row:n,model:r}=e
,i=ie(id)
,a=S(!1)
;if(n.kind===`line`&&n.folded)return c(od,{...e,rows:n.folded});let o=n.kind===`line`&&(n.event.type===`attachment_pending`||n.event.type===`message_deleted`)
;if(!(`event`in n)||n.kind===`line`&&!o&&!(i.onRedact&&uc(n.event,t())))return c(dr,{...e});let{event:s}=n
,{amendments:l,deliveries:u,channel:d}=X(r).value
,f=s.type===`message_deleted`
,p=!f&&l.get(s.seq)||{}
,m=u.get(s.seq)
,h=r.party(s.by)?.role===`customer`&&!(`external`in s&&s.external)
,g=n.kind===`file`?n.event:p.file
,_=d!==``&&s.audience===`all`
,v=`cc`in s?s.cc:void 0
,y=s.type===`message`&&uu(s)
,ee=[`entry`,h?`inbound`:`outbound`,_&&`on-channel`,p.isRetracted&&`retracted`]
;return c(`div`,{class:ee.filter(Boolean).join(` `),"data-status":m?.status,children:[`reply_to`in s&&s.reply_to!==void 0&&c($,{model:r,seq:s.reply_to}),`reply_to_id`in s&&s.reply_to_id&&c(su,{model:r,id:s.reply_to_id}),c(`div`,{class:`entry-row`,children:[g?c(cd,{file:g,model:r,isGone:p.isGone===!0}):o?c(ud,{event:s,model:r,amendment:p}):c(dr,{...e,row:a.value?ed(n):n}),i.onQuote&&_&&!f&&c(x,{bare:!0,small:!0,class:`entry-action`,icon:ct,iconLabel:z(`message.reply`),onClick:()=>i.onQuote?.(s.seq)}),i.canWrite&&!d&&!p.isRetracted&&s.type===`message`&&r.isMine(s.by)&&c(tf,{event:s,model:r}),i.onRedact&&c(ef,{event:s,amendment:p,isUnfolded:a.value,onRedact:i.onRedact})]}),p.caption&&c(ld,{text:p.caption}),i.Below&&h&&c(i.Below,{model:r,event:s}),c(`div`,{class:`entry-notes`,children:[c(dd,{event:s,amendment:p}),!d&&s.type===`message`&&s.email&&c(`span`,{children:z(`email.by`)}),!!v?.length&&c(`bdi`,{children:[`Cc: `,v.join(`, `)]}),y&&c(td,{isUnfolded:a}),m&&c(rd,{delivery:m,lacksReceipts:i.lacksReceipts===!0,hasSendDelay:i.hasSendDelay===!0,onResend:i.canWrite?()=>sd(r,`resend`,s.seq):void 0,onCancel:i.canWrite?()=>sd(r,`retract`,s.seq):void 0})]})]})}
function od({rows:e,...t}){return c(`details`,{class:`events`,children:[c(`summary`,{children:o(`event.folded`,{count:e.length})}),e.map(e=>c(ad,{...t,row:e},e.key))]})}
function sd(e,t,n){if(!(e instanceof tn))return;let r=e.thread.outbox.find(({frame:e})=>e.op===t&&e.seq===n)
;r&&r.state!==`refused`||(r&&e.withdraw(r),e.thread.post({op:t,seq:n}))
}
function cd({file:e,model:t,isGone:n}){return c(sr,{event:e,model:t,isGone:n,isStaff:!0,author:Z(e,t),whisper:ar(e,t),children:!n&&e.mime.startsWith(`audio/`)&&c(lu,{model:t,seq:e.seq,name:e.name})})}
function ld({text:e}){return c(`div`,{class:`entry-row`,children:c(`div`,{class:`message theirs customer`,children:c(`div`,{class:`what`,children:c(`p`,{class:`text`,dir:`auto`,children:c(tr,{text:e})})})})})}
function ud({event:e,model:t,amendment:n}){return c(`div`,{class:`message placeholder last theirs ${t.party(e.by)?.role??`system`}`,"data-seq":e.seq,children:[c(`div`,{class:`what`,children:e.type===`attachment_pending`?c(E,{children:[c(`p`,{class:`author`,children:Z(e,t)}),c(cu,{event:e,failure:n.failure})]}):c(`p`,{class:`text soft`,children:z(`message.unsent`)})}),c(`span`,{class:`at`,children:c(`time`,{dateTime:e.at,title:st(e.at),children:v(e.at)})})]})}
function dd({event:e,amendment:{reactions:t,isEdited:n,isRetracted:r}}){return c(E,{children:[[...t??[]].map(([e,t])=>c(`span`,{class:`reaction`,children:[c(`span`,{class:`unseen`,children:[z(`message.reaction`),` `]}),t]},e)),n&&c(`span`,{children:z(`message.edited`)}),r&&c(`span`,{children:z(`message.retracted`)}),e.type===`message`&&e.template&&c(`span`,{children:z(`message.template`,{name:w(e.template.key)})})]})}
function ef({event:e,amendment:n,isUnfolded:r,onRedact:i}){let a=uc(e,t(),n)
;return a?c(x,{bare:!0,small:!0,class:`entry-action`,icon:nn,iconLabel:z(`message.redact`),onMouseDown:e=>e.preventDefault(),onClick:({currentTarget:t})=>i({...a,selected:sc(t.closest(`.entry`),r?``:du(e))})}):null}
function tf({event:e,model:t}){let n=S(!1)
,r=S(0)
,i=oe(X(t).peek().service)?.retract_within_s??0
,a=Date.parse(e.at)+i*1e3
,o=i>0&&r.value!==a?a-cn.now():0
;return A(()=>{let e=o>0?setTimeout(()=>r.value=a,o):void 0
;return()=>clearTimeout(e)},[a]),o<=0?null:c(x,{bare:!n.value,small:!0,class:`entry-action`,onClick:()=>{n.value&&sd(t,`retract`,e.seq),n.value=!n.value
},onBlur:()=>n.value=!1,children:z(n.value?`message.retractSure`:`message.retract`)})}
var nf=48
,rf=e=>e.type===`linked`&&e.relation!==`merged_into`&&e.relation!==`redirected`
;async function af(e,t){for(let n
 of new Set([``,t]))try{return await ei(e,n)}catch(e){if(!(e instanceof ut)||e.retryable)throw e}return null}
async function of(e,t){let n=[]
,r=new Set([e.session])
,i=[e]
;for(let{session:e,events:a}
of i)for(let o
 of a.peek().filter(rf)){if(r.has(o.linked_session)||r.size>nf)continue;let a=await af(o.linked_session,t)
,s=a?.events.peek().some(t=>t.type===`linked`&&t.relation===`merged_into`&&t.linked_session===e)
;(o.relation!==`merged_from`||s!==!1)&&(r.add(o.linked_session),n.push({link:o,model:a}),a&&i.push(a))
}return n}
var sf=2e3
;function cf(e,t){let n=S([])
,r=e.events.value.findLast(rf)
;return A(()=>{if(!r)return;let i=new ln(()=>of(e,t))
,a=i.data.subscribe(e=>{e&&(n.value=e)
})
,o=()=>!i.data.peek()?.some(({link:e})=>e.linked_session===r.linked_session)
,s=setTimeout(()=>o()&&void i.load(),sf)
;return i.load(),()=>{clearTimeout(s),a(),i.cancel()
}},[e,t,r?.seq]),n}
function lf(e){return e.events.peek().map(e=>e.type===`data`?e.set:e.type===`created`?e.data:void 0).flatMap(e=>e?.[`customer.subject`]||[]).at(0)??``}
function uf({link:e,model:t}){if(!t)return[{kind:`line`,key:e.linked_session,event:e,text:z(`linked.unreadable`)}];let n=z(`linked.${e.relation}`,{subject:M(lf(t))})
;return ur(X(t).peek().events,{model:t,describe:e=>e.type===`attachment_pending`?e.name??``:null}).filter(({kind:e})=>e!==`day`).map(e=>({...e,key:`${t.session}.${e.key}`,linked:{model:t,label:n}}))}
function df(e,t){if(t.length===0)return e;let n=[...e.filter(({kind:e})=>e!==`day`),...t.flatMap(uf)]
,r=e=>{let t=n[e]
;return t?`event`in t?t.event.at:r(e+1):``}
,i=n.map((e,t)=>({row:e,at:r(t)})).sort((e,t)=>Date.parse(e.at)-Date.parse(t.at))
;return i.flatMap(({row:e,at:t},n)=>{let r=i[n-1]
,a=!r||te(r.at,t)!==0
,{linked:o}=e
,s=o&&!a&&r.row.linked?.model===o.model?{...e,linked:{...o,label:``}}:e
;return a?[{kind:`day`,key:`d${e.key}`,at:t},s]:[s]})}
var ep=[`data`,`identified`,`queued`,`joined`,`left`,`away`,`back`,`assigned`,`transferred`,`inbox_changed`,`parked`,`unparked`,`reply_deadline_missed`,`concluded`,`disposition`,`stopped`]
,tp=e=>e?.kind===`line`&&ep.includes(e.event.type)
;function np(e){let t=[]
;for(let n
 of e){let r=t.at(-1)
;tp(r)&&tp(n)&&n!==e.at(-1)?t[t.length-1]={...r,folded:[...r.folded??[r],n]}:t.push(n)
}return t}
function rp({model:e,describe:t=ti,canWrite:n,onQuote:r,Below:i,through:a=``,...o}){let{session:s}=e
,{channel:l}=X(e).value
,u=se(()=>k(()=>X(e).value.events),[e])
,d=ue((e,n)=>{let r=nu(e,n)
;return r===void 0?t(e,n):r},[t])
,{data:f}=O(async()=>l?q(s):null,`${s} ${l}`)
,p=f.value?.capabilities!=null&&!f.value.receipts
,m=f.value?.kind===`email`
,h=cf(e,a)
,g=S(null)
,_=oc(e)?t=>g.value={model:e,message:t}:void 0
;return c(id.Provider,{value:{canWrite:n,onQuote:r,Below:i,lacksReceipts:p,hasSendDelay:m,onRedact:_},children:[c(or,{...o,model:e,events:u,Row:ip,fold:e=>np(df(e,h.value)),describe:d,author:Z,whisper:(e,t)=>ar(e.event,t),original:ni}),g.value&&c(lc,{...g.value,onClose:()=>g.value=null})]})}
function ip(e){let{linked:t}=e.row
;return t?c(`div`,{class:`linked-entry`,children:[t.label&&c(`p`,{class:`small-text soft`,children:t.label}),c(id.Provider,{value:{},children:c(ad,{...e,model:t.model})})]}):c(ad,{...e})}
function ap({frame:e}){return e.template?z(`message.template`,{name:w(e.template)}):e.op===`resend`?z(`status.resend`):e.op===`retract`?z(`message.retract`):void 0}
function op([e]){return e?.type===`created`&&e.data?.[`import.source`]?e.data:void 0}
var sp=`system.sample`
,cp=ce(!1)
,lp=e=>e.some(e=>e.type===`created`&&sp in e.data||e.type===`data`&&sp in e.set)
,up=20
,dp=5
,em=3
,tm=200
;function nm(e){let t=e.flatMap(e=>e.type===`joined`&&e.party.role===`customer`?[e.party]:[])
,n=al(e).events.filter(N)
,r=n.filter(e=>t.some(({party:t})=>t===e.by))
,i=op(e)
,a=r.find(e=>!(`answer`in e&&e.answer))??(i&&n[0])
,o=e.map(e=>e.type===`created`?e.data:e.type===`data`?e.set:void 0).find(e=>e?.[`customer.subject`])?.[`customer.subject`]??i?.[`import.subject`]??``
,s=((a&&N(a))??``).slice(0,tm)
;return{nick:t[0]?.nick??``,subject:o,text:s,isSample:lp(e)}}
async function rm(e,t){let n=[]
;for(let r=0
,i=0
;r<dp&&t();r+=1){let t=await C(`GET /v1/sessions/{session}/events`,{path:{session:e},query:{from:i,limit:up,wait:0}})
;if(n.push(...t.events),!t.more||nm(n).text)break;i=t.next
}return nm(n)}
var im=[]
;function am(e,t){let n=(im.length<em?Promise.resolve():im.shift()??Promise.resolve()).then(()=>at(()=>rm(e,t))).catch(()=>null)
;return im.push(n),n}
export{ao as A,I as B,os as C,es as D,ts as E,V as F,oi as G,di as H,ia as I,na as L,oo as M,U as N,lo as O,H as P,z as R,G as S,ns as T,ci as U,ea as V,si as W,ec as _,op as a,cs as b,$ as c,q as d,il as f,tc as g,ac as h,cp as i,so as j,io as k,X as l,el as m,nm as n,rp as o,rl as p,lp as r,ap as s,am as t,K as u,us as v,rs as w,ls as x,ds as y,P as z};