const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./contact-NewMessage.js`,`./shared.js`,`./shared.css`,`./talk.js`,`./talk.css`]))=>i.map(i=>d[i])
;import{$n as e,$t as t,At as n,Br as r,Cn as i,Cr as a,Ct as o,Dr as s,Dt as c,En as l,Er as u,Et as d,F as f,Hr as p,Ir as m,Kr as h,Kt as g,Mn as _,Mr as v,Or as y,Qt as ee,R as te,Rr as ne,Rt as re,Sn as ie,Tt as ae,U as oe,Un as se,Ur as ce,Vr as le,Wn as ue,Wr as de,Xt as et,Yr as tt,Z as nt,Zt as rt,_t as b,an as x,ar as it,bn as S,et as at,fr as ot,gn as C,gr as st,gt as w,ir as ct,it as T,jt as lt,kt as E,lr as D,lt as ut,mn as dt,pn as en,qn as tn,qr as O,rr as nn,rt as rn,tt as an,ut as k,vr as A,xn as j,xr as on,xt as sn,yr as cn,z as ln,zn as M,zr as un,zt as dn}from"./shared.js";import{A as er,D as tr,E as nr,S as rr,a as ir,c as ar,d as or,f as sr,l as cr,o as lr,p as ur,r as dr,u as ei,v as N,w as ti,y as ni}from"./talk.js";var ri=new Map([[`whatsapp`,et],[`twilio`,x],[`smpp`,x],[`sms`,x],[`email`,g],[`telegram`,rt],[`instagram`,ae]])
,ii=e=>ri.get(e)??o
;function ai({channel:e,...t}){let n=e?ii(j(e)?.kind??e):dt
;return C(n,{...t})}
function oi({channel:e,bare:t}){if(!e)return null;let n=ie(e)
;return C(`span`,{class:`channel-badge`,title:n,children:[!t&&C(ai,{channel:e,size:`small`}),C(`span`,{class:`cut`,dir:`auto`,children:n})]})}
var P=`customer.subject`
,F=`system.cc`
,si=`staff.email_cc`
,ci=`system.written_to`
,I=(e=``)=>e.split(/[\s,;<>"]+/).filter(t=>e.includes(`<`)?t.includes(`@`):t)
,L=e=>/^[^@<>()[\]:"*\\]+@[\p{L}\p{N}-]+(\.[\p{L}\p{N}-]+)+$/u.test(e)
,li=e=>e.startsWith(`unverified:`)
,ui=e=>e.replace(/^(unverified:)?(service=.*:)?/,``)
,R={"status.sending":`Sending`,"status.retrying":`Not sent yet, retrying`,"status.sent":`Sent`,"status.delivered":`Delivered`,"status.read":`Read`,"status.skipped":`Not sent`,"status.failed":`Failed`,"status.duplicated":`Possibly sent twice`,"status.fallback":`Simplified for this channel`,"status.final":`This channel does not report delivery or reading, so Sent is the final status.`,"status.code":`Provider code: {code}`,"status.resend":`Resend`,"status.cancel":`Cancel sending`,"reason.unavailable":`The provider is unavailable.`,"reason.rate_limited":`The provider's rate limit was reached.`,"reason.credentials":`The provider rejected our account. Tell an administrator.`,"reason.timeout":`The provider did not confirm the message, but it may have arrived.`,"reason.reply_window_closed":`The reply window was closed.`,"reason.quota_exceeded":`No messages were left until the customer writes again.`,"reason.opted_out":`The customer has opted out.`,"reason.unreachable":`The customer cannot be reached at this address.`,"reason.unsupported":`The channel cannot carry this content.`,"reason.template":`The provider rejected the template or its values.`,"reason.rejected":`The provider rejected the message.`,"reason.expired":`It could not be sent in time.`,"reason.unconfigured":`The channel is no longer configured.`,"reason.automatic_limit":`Automatic messages to this address are paused to prevent a loop.`,"reason.cancelled":`It was canceled or no longer needed.`,"message.edited":`Edited`,"message.unsent":`The customer unsent this message`,"message.retracted":`Retracted`,"message.retract":`Retract`,"message.retractSure":`Retract this message?`,"message.redact":`Redact`,"redact.title":`Redact a message`,"redact.titleField":`Redact a text`,"redact.wholeField":`Redact whole text`,"redact.data":`Redact customer data`,"redact.select":`Select the text to remove, or select nothing to remove all of it`,"redact.result":`Result`,"redact.selection":`Redact selection`,"redact.whole":`Redact whole message`,"redact.versions":`The message was edited. Its earlier versions are redacted completely.`,"redact.warning":`This cannot be undone. Copies that were already sent to other systems stay there.`,"message.reply":`Reply with a quote`,"message.reaction":`Reaction:`,"message.template":`Template: {name}`,"message.fromApp":`Sent from the {app} app`,"message.fromOtherApp":`Sent from another app`,"quote.label":`In reply to`,"quote.missing":`An earlier message`,"quote.drop":`Remove the quote`,"file.unnamed":`File`,"file.pending":`Receiving the file`,"file.failed.unavailable":`The file could not be downloaded. Ask the customer to send it again.`,"file.failed.too_large":`The file is too large and was not stored.`,"file.failed.type":`Files of this type are not accepted.`,"file.failed.infected":`The virus scanner rejected the file.`,"file.failed.not_allowed":`This conversation accepts no more files.`,"file.unplayable":`This browser cannot play the recording. Download it to listen.`,"event.optedOut":`The customer opted out of messages on this channel`,"event.optedIn":`The customer accepts messages again`,"event.entry":`The customer came from: {entry}`,"event.emailed":`Unread messages were emailed to the customer`,"event.emailDelayed":`The email to the customer is delayed and will be retried`,"event.emailBounced":`The mail server rejected the customer's email address`,"event.emailFailed":`Unread messages could not be emailed to the customer`,"window.days":`{count} days left to reply`,"window.hours":`{count} h left to reply`,"window.minutes":`{count} min left to reply`,"window.quota":`{left} of {limit} messages left`,"closed.window":`The reply window is closed.`,"closed.quota":`No messages are left.`,"closed.optedOut":`The customer has opted out. Nothing can be sent on this channel until they opt in again.`,"closed.useTemplate":`Until the customer writes, you can only send a template. Your draft is kept.`,"closed.wait":`You can reply when the customer writes again. Your draft is kept.`,"sms.segments":{one:`{count} SMS segment`,other:`{count} SMS segments`},"sms.ucs2":`{character} forces UCS-2, which has shorter segments`,"fallback.menu":`This channel shows the choices as a numbered menu:`,"fallback.cards":`This channel sends the cards one by one:`,"fallback.link":`This channel shows the link as text:`,"fallback.form":`This channel has no forms, and sends only the text:`,"fallback.markup":`WhatsApp receives the formatting in its own notation:`,"fallback.plain":`This channel has no formatting, and sends:`,"fallback.file":`This channel sends the file as a link.`,"template.open":`Template`,"template.choose":`Choose a template`,"template.title":`Send a template`,"template.value":`Value {number}`,"template.preview":`Preview`,"template.send":`Send template`,"new.title":`New message`,"new.channel":`Channel`,"new.phone":`Phone number`,"email.to":`To: {address}`,"email.subject":`Subject: {subject}`,"email.cc":`Cc recipients will not get your reply: {addresses}`,"email.unverified":`Unverified sender: someone else may have used this address.`,"email.hint":`Write an email. Alt+Enter sends it.`,"email.by":`By email`,"email.unfold":`Show quoted text`,"email.fold":`Hide quoted text`,"email.writtenTo":`Sent to {address}`,"email.addCc":`Add an address`,"email.add":`Add {address}`,"email.remove":`Remove {address}`,"email.badCc":`Cc takes up to ten addresses, such as ann@example.com.`,"email.forward":`Forward by email`,"email.forwarded":`Forwarded by email`,"email.source":`Original conversation`,"email.copy":`Latest forward`,"redact.forwarded":`Messages were forwarded. Redact the copies separately.`,"new.to":`To`,"new.subject":`Subject`,"new.include":`Messages and files to include`,"new.openSubject":`This person already has an open conversation with this subject.`,"new.badAddress":`Enter one recipient's address, such as ann@example.com.`,"new.badSelection":`Select 1 to 100 messages or files.`,"new.address":`Address`,"new.name":`Customer's name`,"new.optional":`optional`,"new.kind":`Send`,"new.text":`Text`,"new.message":`Message`,"new.needsWindow":`This channel accepts text only if the customer has written recently.`,"new.send":`Send`,"new.open":`This customer already has an open conversation on this channel.`,"new.blocked":`This customer is blocked. Unblock them first.`,"block.open":`Block`,"block.title":`Block {name}?`,"block.channel":`This ends the conversation. New messages from this address are dropped until the block expires.`,"block.web":`This ends the conversation. New chats of this contact close at once until the block expires.`,"block.for":`Duration`,"block.days":{one:`{count} day`,other:`{count} days`},"block.until":`Blocked until {time}`,"block.lift":`Unblock`}
,z=s(R,{de:()=>u(()=>import(`./channels-de.js`),[],import.meta.url)})
,di=10
;function ea({outbox:e},t){return I(e.value.flatMap(({frame:e,state:t})=>e.op===`data`&&t!==`refused`?e.set?.[`staff.email_cc`]??[]:[]).at(-1)??t[`staff.email_cc`]).filter(L)}
function ta({model:e,data:t}){let r=ea(e,t)
,i=[...r,...I(t[ci])]
,a=I(t[F]).filter(e=>L(e)&&!i.includes(e))
,o=t=>e.thread.post({op:`data`,set:{[si]:t.join(`, `)}})
,s=e=>{let t=[...new Set([...r,...I(e.value)])]
;if(t.length>di||!t.every(L))return e.setCustomValidity(z(`email.badCc`));t.length>r.length&&o(t),e.value=``
}
;return C(`fieldset`,{class:`email-cc`,"aria-label":`Cc`,children:[`Cc:`,r.map(e=>C(`span`,{class:`chip`,children:[C(`bdi`,{class:`cut`,children:e}),C(w,{bare:!0,small:!0,icon:n,iconLabel:z(`email.remove`,{address:e}),onClick:()=>o(r.filter(t=>t!==e))})]},e)),a.slice(0,di-r.length).map(e=>C(w,{bare:!0,small:!0,icon:ee,onClick:()=>o([...r,e]),children:C(`span`,{class:`cut`,children:z(`email.add`,{address:e})})},e)),C(`input`,{inputMode:`email`,autocomplete:`off`,"aria-label":z(`email.addCc`),placeholder:z(`email.addCc`),onInput:({currentTarget:e})=>e.setCustomValidity(``),onBlur:({currentTarget:e})=>s(e),onKeyDown:e=>{e.key!==`Enter`||e.isComposing||(e.preventDefault(),s(e.currentTarget),e.currentTarget.reportValidity())
}})]})}
function na({model:e,channel:t,data:n}){let r=t?.kind===`email`?t.address:``
,[i,a]=[n[P],n[F]]
,{value:o}=e.events
,s=o[0]?.by_staff&&!o.some(e=>e.type===`message`&&e.email)
,c=t?.forwarded_from??n[`system.continues`]
;return C(`div`,{class:`channel-status email-header`,children:[r&&C(`span`,{class:`cut`,children:z(`email.to`,{address:y(ui(r))})}),r&&i&&C(`span`,{class:`cut`,title:i,children:z(`email.subject`,{subject:(s&&t?.cc?``:`Re: `)+y(i)})}),c&&C(`a`,{href:oe({open:c}),children:z(`email.source`)}),n[`system.forwarded_to`]&&C(`a`,{href:oe({open:n[`system.forwarded_to`]}),children:z(`email.copy`)}),li(r)&&C(`span`,{class:`caution`,children:z(`email.unverified`)}),t?.cc&&C(ta,{model:e,data:n}),a&&!t?.cc&&C(`span`,{class:`caution cut`,title:a,children:z(`email.cc`,{addresses:y(a)})})]})}
var B=e=>e.filter(e=>e?.trim()).join(`
`)
;function V(e,t,n){let r=t?.items[0]
;if(!t||!r)return null;switch(t.type){case`quick_replies`:case`list`:case`time`:return ra(t,n)?null:{kind:`menu`,text:B([er(e,t),aa(t.items)])};case`cards`:return ia(t,n)?null:{kind:`cards`,text:oa(er(e,t),t)};case`link`:return n.link&&r.url?null:sa(e,r);case`media`:return r.file||ca(r.url)&&n.files.length>0?null:sa(e,r);case`form`:return n.forms?null:{kind:`form`,text:e}}}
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
function H(e,t){return t===`open`?e:(tr(),nr(e,t===`whatsapp`?`whatsapp`:`plain`))}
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
;return C(`div`,{class:`channel-notice`,role:`status`,children:[C(n?en:E,{}),C(`p`,{children:n?z(`closed.optedOut`):C(O,{children:[C(`b`,{children:z(`closed.${e}`)}),` `,z(t?`closed.useTemplate`:`closed.wait`)]})}),!n&&t&&C(w,{small:!0,onClick:t,children:z(`template.choose`)})]})}
function ro({channel:e,text:t,content:n}){let{window:r,quota:i,kind:a,capabilities:o}=e
,s=H(t,a)
,c=r?.closes_at
,l=c&&function(e,t){let n=Math.floor((Date.parse(e)-t)/6e4)
;return n>=2880?{unit:`days`,count:Math.floor(n/1440)}:n>=60?{unit:`hours`,count:Math.floor(n/60)}:{unit:`minutes`,count:Math.max(1,n)}}(c,nt.value)
;return C(`p`,{class:`channel-status`,children:[c&&l&&C(`span`,{class:l.unit===`minutes`?`running-out`:``,title:A(c),children:z(`window.${l.unit}`,{count:l.count})}),i&&C(`span`,{class:i.left<=1?`running-out`:``,children:z(`window.quota`,i)}),U(a)&&C(io,{text:(o&&V(s,n,o)?.text)??s})]})}
function io({text:e}){if(!e.trim())return null;let{segments:t,forcesUcs2:n}=to(e.trim())
;return C(O,{children:[C(`span`,{children:z(`sms.segments`,{count:t})}),n&&C(`span`,{children:z(`sms.ucs2`,{character:y(function(e){let t=`U+${(e.codePointAt(0)??0).toString(16).toUpperCase().padStart(4,`0`)}`
;return/[\p{C}\p{Z}\p{M}]/u.test(e)?t:`${e} (${t})`}(n))})})]})}
function ao({channel:e,text:t,content:n,hasFile:r}){let{capabilities:i,kind:a}=e
,o=H(t,a)
,s=o===t?null:{kind:a===`whatsapp`?`markup`:`plain`,text:o}
,c=(i&&V(o,n,i))??s
;return C(O,{children:[c&&C(`figure`,{class:`channel-preview`,children:[C(`figcaption`,{children:z(`fallback.${c.kind}`)}),C(`p`,{dir:`auto`,tabIndex:0,children:c.text})]}),r&&i?.files.length===0&&C(`p`,{class:`channel-status`,children:z(`fallback.file`)})]})}
var oo=/\{\{\s*(\d+)\s*\}\}/g
,so=e=>Math.max(0,...Array.from(e.matchAll(oo),([,e])=>Number(e)))
,co=(e,t)=>e.replace(oo,(e,n)=>t[Number(n)-1]?.trim().replace(/\s+/g,` `)||e)
;function lo(e,t){let n=e.split(/\{\{\s*nick\s*\}\}/)
;return n.some(e=>/\{[{%]/.test(e))?``:n.join(t)}
var uo=e=>({template:String(e.get(`template`)),values:e.getAll(`value`).map(String)})
;function es({templates:e}){let t=v(``)
,n=v({})
,r=e.find(e=>e.key===t.value)??e[0]
;if(!r)return null;let i=e=>`${r.key} ${e}`
,a=r.values.map((e,t)=>n.value[i(t)]??e)
;return C(O,{children:[C(b,{name:`template`,label:z(`template.open`),value:r.key,choices:e.map(e=>({value:e.key,label:`${D(e.key)} (${cn(e.language.replace(`_`,`-`))})`})),onChange:({currentTarget:e})=>t.value=e.value}),a.map((e,t)=>C(b,{name:`value`,label:z(`template.value`,{number:t+1}),value:e,required:!0,autocomplete:`off`,onInput:({currentTarget:e})=>n.value={...n.value,[i(t)]:e.value}},i(t))),C(`figure`,{class:`channel-preview`,children:[C(`figcaption`,{children:z(`template.preview`)}),C(`p`,{dir:`auto`,children:co(r.text,a)})]})]})}
function ts({templates:e,onSend:t,onClose:n}){return C(k,{title:z(`template.title`),action:z(`template.send`),onSubmit:e=>{t(uo(e)),n()
},onClose:n,children:C(es,{templates:e})})}
var ns=[1,7,30,90,365]
,rs=7
;function is({session:e,name:t,isOnChannel:n,revision:r}){let i={session:e}
,a=T(()=>M(`GET /v1/sessions/{session}/block`,{path:i}),e,r)
,o=v(!1)
,{busy:s,error:c,run:l}=rn()
,u=e=>l(async()=>{let t=await e()
;a.cancel(),a.data.value=t,o.value=!1
})
,d=e=>()=>{c.value=``,o.value=e
}
,f=e=>u(()=>tn(`PUT /v1/sessions/{session}/block`,{path:i,body:{for:`${e.get(`days`)}d`}}))
,p=()=>u(()=>tn(`DELETE /v1/sessions/{session}/block`,{path:i}))
;if(!a.data.value)return null;let{until:m}=a.data.value
;return C(O,{children:[C(`div`,{class:m?`block-control blocked`:`block-control`,children:[m&&C(`span`,{class:`grow`,title:A(m),children:z(`block.until`,{time:st(m)})}),C(w,{small:!0,...m?{}:{bare:!0,icon:sn},onClick:m?p:d(!0),children:z(m?`block.lift`:`block.open`)})]}),o.value?C(k,{title:z(`block.title`,{name:y(t)}),action:z(`block.open`),disabled:s.value,error:c.value,onSubmit:f,onClose:d(!1),children:[C(`p`,{children:z(n?`block.channel`:`block.web`)}),C(as,{})]}):C(ut,{text:c.value})]})}
function as(){let e=v(String(rs))
;return C(b,{name:`days`,label:z(`block.for`),value:e.value,choices:ns.map(e=>({value:String(e),label:z(`block.days`,{count:e})})),onChange:({currentTarget:t})=>e.value=t.value})}
var W=({channel:e},{identifiers:t})=>t.find(({kind:t,scope:n})=>t===`channel`&&n===e)?.value
,os=({kind:e,can_start:t})=>e===`email`&&t
,ss=(e=[],t)=>e.filter(e=>t.forward?os(e):e.can_start||W(e,t))
;function cs(e,t){let n=t.identifiers.filter(({kind:t})=>t===(e.kind===`email`?`email`:`phone`))
;return W(e,t)??(n.find(({verified:e})=>e)??n[0])?.value??``}
var G=({kind:e})=>e===`whatsapp`||U(e)
,ls=(e,t)=>e.find(({channel:e})=>e===t.channel)??e.find(e=>G(e)&&cs(e,t))??e.find(e=>W(e,t))??e.find(G)??e[0]
;function us({recipient:e,onOpen:t}){return!l()||ss(i.value?.channels,e).length===0?null:C(w,{small:!0,icon:o,onClick:()=>t(e),children:z(`new.title`)})}
var ds=at(async()=>(await u(async()=>{let{NewMessageDialog:e}=await import(`./contact-NewMessage.js`)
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
var rc=ne(0)
,ic=e=>e instanceof te&&l()&&(ue.value||se.value)
;function ac(e,t=``){let n=getSelection()
;if(!n?.rangeCount)return null;let r=n.getRangeAt(0)
,i=[...e?.querySelectorAll(`.message .text`)??[]].find(e=>e.contains(r.commonAncestorContainer))
;if(!i)return null;let a=new Range
;return a.setStart(i,0),a.setEnd(r.startContainer,r.startOffset),{before:t+a.toString(),text:r.toString()}}
async function oc(e,{versions:t,field:n},r){let i=n?{field:n}:{}
;for(let n
 of t){let a=n===t.at(-1)?r:[]
,o={session:e.session,seq:n}
;await M(`POST /v1/sessions/{session}/messages/{seq}/redact`,{path:o,body:a.length?{...i,ranges:a}:i}),e.showRedaction({...i,of:n,ranges:a}),rc.value+=1
}}
function sc({model:e,message:t,onClose:n}){let{versions:r,text:i,selected:a}=t
,o=de()
,s=p(null)
,c=v(tc(i,a))
,{busy:l,error:u,run:d}=rn()
,f=i.replaceAll(`\r`,` `)
;ce(()=>{s.current?.focus(),s.current?.setSelectionRange(c.peek().from,c.peek().to)
},[]);
let m=({currentTarget:e})=>{c.value={from:e.selectionStart,to:e.selectionEnd}
}
,h=e.events.value.some(e=>e.type===`data`&&e.set[`system.forwarded_to`])
,g=ec(i,c.value)
;return C(k,{title:z(t.field?`redact.titleField`:`redact.title`),action:z(g.length?`redact.selection`:t.field?`redact.wholeField`:`redact.whole`),disabled:l.value,error:u.value,onSubmit:()=>void d(()=>oc(e,t,g).then(n)),onClose:n,children:[C(`div`,{class:`labelled`,children:[C(`label`,{class:`label`,for:o,children:z(`redact.select`)}),C(`textarea`,{id:o,ref:s,class:`field`,rows:4,dir:`auto`,inputMode:`none`,spellcheck:!1,"aria-readonly":`true`,value:f,onBeforeInput:e=>e.preventDefault(),onInput:({currentTarget:e})=>e.value=f,onSelect:m,onKeyUp:m,onClick:m})]}),C(`div`,{class:`labelled`,children:[C(`span`,{class:`label`,children:z(`redact.result`)}),C(`p`,{class:`redacted-preview`,dir:`auto`,children:it(i,g)})]}),r.length>1&&!t.field&&C(`p`,{children:z(`redact.versions`)}),h&&C(`p`,{children:z(`redact.forwarded`)}),C(`p`,{class:`soft`,children:z(`redact.warning`)})]})}
function cc(e,t,{edits:n=[],caption:r,file:i}={}){let a=(t,n)=>n?{versions:[e.seq],text:n,field:t}:null
;return e.type===`message`||e.type===`note`?{versions:[e.seq,...n],text:e.text}:r?{versions:n,text:r}:t?e.type===`consult_requested`?a(`note`,e.note):e.type===`attachment_pending`?i?{versions:[...e.name?[e.seq]:[],i.seq],text:i.name,field:`name`}:a(`name`,e.name):e.type===`notice`?e.kind===`url`?a(`url`,e.url):e.kind===`file`?a(`name`,e.name):null:null:null}
function lc(e){let t=(e,t,n={})=>Object.entries(n).map(([n,r])=>({versions:[e],text:r,field:t+n}))
;return e.flatMap(e=>{let{seq:n}=e
;return e.type===`created`?[...t(n,`contact.`,e.contact),...t(n,`data.`,e.data)]:e.type===`joined`&&e.party.role===`customer`?t(n,``,{nick:e.party.nick}):e.type===`notice`&&e.kind===`nick`?t(n,``,{nick:e.nick}):`cc`in e&&e.cc?t(n,``,{cc:e.cc.join(`, `)}):e.type===`data`?t(n,`data.`,e.set):[]}).filter(({text:e})=>/[^*]/.test(e))}
function uc({model:e}){let t=v(null)
;if(!ic(e)||!S())return null;let n=lc(e.events.value)
;return C(O,{children:[n.length>0&&C(f,{label:z(`redact.data`),icon:re,children:C(`div`,{class:`redact-values`,children:n.map(e=>C(w,{bare:!0,onClick:()=>t.value=e,children:C(`span`,{class:`cut`,children:[e.field===`nick`?z(`new.name`):ar(e.field.replace(/^\w+\./,``)),`:`,` `,C(`bdi`,{children:e.text})]})},`${e.versions} ${e.field}`))})}),t.value&&C(sc,{model:e,message:{...t.value,selected:null},onClose:()=>t.value=null})]})}
var K=([e])=>e?.type===`created`&&e.channel||``
,q=e=>M(`GET /v1/sessions/{session}/channel`,{path:{session:e}})
,dc=[`attachment_pending`,`reaction`,`opt_out_changed`,`resend_requested`]
,el=new WeakMap
;function tl(e){let{session:t,events:n,outbox:r}=e
,i=el.get(e)??new an(()=>q(t))
;el.set(e,i);
let a=K(n.value)
,o=n.value.findLast(e=>N(e)!==null||dc.includes(e.type))
,s=r.value.findLast(({state:e})=>e===`refused`)
,c=a!==``&&!i.data.value&&!i.problem.value
,l=p(``)
;return a&&!(c&&l.current)&&(l.current=`${o?.seq} ${s?.n}`),h(()=>(a&&i.load(),()=>i.cancel()),[i,a,l.current]),c?void 0:i.data.value}
var nl=e=>un(()=>m(()=>la(e,nt.value)),[e]).value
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
;function X(e){let t=ul.get(e)??m(()=>{let{value:t}=e.events
,n=t[0]?.type===`created`?t[0].service:``
;return{...rl(t),channel:K(t),service:n,deliveries:al(t)}})
;return ul.set(e,t),t}
var dl=[`referral_title`,`referral_text`,`referral_ref`,`intent`,`group`,`referral_type`,`referral_id`]
;function eu(e,t){switch(e.type){case`message_deleted`:return z(`message.unsent`);case`attachment_pending`:return e.name||z(`file.unnamed`);case`data`:{let n=e.set[F]
;if(n)return`Cc: ${y(n)}`;if(e.set[`system.forwarded_to`])return z(`email.forwarded`);if(e.set[`system.written_to`])return z(`email.writtenTo`,{address:y(e.set[ci])});if(`staff.email_cc`in e.set||e.removed?.includes(`staff.email_cc`))return null;let r=e.set[P]
;if(r&&j(X(t).peek().channel)?.kind===`email`)return z(`email.subject`,{subject:y(r)});let i=dl.flatMap(t=>e.set[`system.${t}`]??[]).slice(0,2)
;return i.length>0?z(`event.entry`,{entry:i.map(y).join(` · `)}):void 0}case`opt_out_changed`:return z(e.opted_out?`event.optedOut`:`event.optedIn`);case`delivery_recorded`:{let n=t.events.peek().find(t=>t.type===`delivery_target_added`&&t.target===e.target)
;return n?.type!==`delivery_target_added`||n.kind!==`email`?null:e.outcome===`sent`?z(`event.emailed`):e.outcome===`retrying`?z(`event.emailDelayed`):e.reason===`unreachable`?z(`event.emailBounced`):e.outcome===`failed`?z(`event.emailFailed`):null}case`attachment_failed`:case`delivery_status`:case`delivery_target_added`:case`delivery_target_removed`:case`message_edited`:case`message_redacted`:case`reaction`:case`resend_requested`:case`superseded`:return null;default:e.type
}}
var tu=new Map([[`whatsapp`,`WhatsApp`],[`messenger`,`Messenger`],[`instagram`,`Instagram`],[`x`,`X`]])
;function Z(e,t){if(!(`external`in e&&e.external))return ir(e,t);let n=tu.get(j(X(t).peek().channel)?.kind)
;return n?z(`message.fromApp`,{app:n}):z(`message.fromOtherApp`)}
var nu=16
,Q=new Map
;function ru(e,t){let n=`${e} ${t}`
,r=Q.get(n)??dr(e,t).finally(()=>Q.delete(n))
;return Q.set(n,r),r}
async function iu(e,t){let n=e.files?.through||(ue.peek()?``:e.session)
;for(let r=e
,i=0
;i<nu;i+=1){let[e]=r.events.peek()
,i=e?.type===`created`&&e.reopens
;if(!i)break;r=await ru(i,n).catch(e=>{if(n&&e instanceof nn&&!e.retryable)return ru(i,``);throw e});
let a=r.events.peek().find(e=>e.id===t)
;if(a)return{model:r,seq:a.type===`delivery_recorded`?a.of:a.seq}}return null}
function $({model:e,seq:t}){let{bySeq:n,amendments:r}=X(e).value
,i=n.get(t)
,a=i?.type===`attachment_pending`?r.get(t)?.file??i:i
,o=e.party(i?.by)
;return C(`blockquote`,{class:`quote`,children:[C(`span`,{class:`unseen`,children:[z(`quote.label`),` `]}),o?.nick&&C(`b`,{children:rr(o)}),C(`span`,{class:`cut`,dir:`auto`,children:(a&&(N(a)??eu(a,e)))??z(`quote.missing`)})]})}
function au({model:e,id:t}){let{data:n}=T(()=>iu(e,t),`${e.session} ${t}`)
;return C($,{...n.value??{model:e,seq:0}})}
function ou({event:e,failure:t}){let n=t&&(`file.failed.${t}`in R?t:`unavailable`)
;return C(O,{children:[C(`p`,{class:`row`,children:[C(dn,{size:`large`}),C(`span`,{class:`cut`,dir:`auto`,children:e.name||z(`file.unnamed`)}),e.bytes!==void 0&&C(`span`,{class:`soft`,children:a(e.bytes)})]}),C(`p`,{class:`small-text ${n?`trouble`:`soft`}`,children:z(n?`file.failed.${n}`:`file.pending`)})]})}
function su({model:e,seq:t,name:n}){let r=v(``)
,i=v(!1)
,a=p(null)
,o=n=>e.files?.link(t,n).then(e=>r.value=e.playable?`${e.url}${n?`#${Date.now()}`:``}`:``,()=>r.value=``)
;return h(()=>void o(!1),[t]),i.value?C(`p`,{class:`small-text soft`,children:z(`file.unplayable`)}):r.value?C(`audio`,{controls:!0,preload:`metadata`,src:r.value,"aria-label":n,onError:({currentTarget:e})=>{i.value=a.current!==null,a.current={time:e.currentTime,wasPlaying:!e.paused},i.value||o(!0)
},onLoadedData:({currentTarget:e})=>{let t=a.current
;a.current=null,t&&(e.currentTime=t.time),t?.wasPlaying&&e.play().catch(()=>{})
}}):null}
var cu=e=>ni(e)!==e.text
,lu=e=>e.type===`message`&&e.new_text?[...e.text].slice(0,e.new_text.start).join(``):``
;function uu(e){if(e.kind!==`message`||e.event.type!==`message`)return e;let{new_text:t,...n}=e.event
;return{...e,event:n}}
function du({isUnfolded:e}){return C(w,{bare:!0,small:!0,class:`quote-toggle`,"aria-expanded":e.value,onClick:()=>e.value=!e.value,children:z(e.value?`email.fold`:`email.unfold`)})}
var ed={sending:E,retrying:E,sent:d,delivered:c,read:c,skipped:n,failed:en}
;function td({delivery:e,lacksReceipts:t,hasSendDelay:n,onResend:r,onCancel:i}){let{status:a,reached:o,reason:s,code:c,duplicated:l,fallback:u,isBlocked:d}=e
,f=ed[a]
,p=a===`sent`&&t
,m=a===`failed`
,h=s&&`reason.${s}`in R?z(`reason.${s}`):``
;return C(O,{children:[u&&C(`span`,{children:z(`status.fallback`)}),l&&o&&C(`span`,{children:[C(lt,{size:`small`}),` `,z(`status.duplicated`)]}),m&&o&&o!==`sent`&&C(`span`,{children:z(`status.${o}`)}),C(`span`,{class:`delivery ${a}`,title:p?z(`status.final`):c&&z(`status.code`,{code:c}),children:[C(f,{size:`small`}),` `,z(`status.${a}`),h&&`${a===`retrying`?`.`:`:`} ${h}`,p&&C(`span`,{class:`unseen`,children:[`. `,z(`status.final`)]})]}),m&&r&&C(w,{small:!0,onClick:r,children:z(`status.resend`)}),(a===`retrying`||d||n&&a===`sending`)&&i&&C(w,{small:!0,onClick:i,children:z(`status.cancel`)})]})}
var nd=tt({})
;function rd(e){let{row:n,model:r}=e
,i=le(nd)
,a=v(!1)
;if(n.kind===`line`&&n.folded)return C(id,{...e,rows:n.folded});let o=n.kind===`line`&&(n.event.type===`attachment_pending`||n.event.type===`message_deleted`)
;if(!(`event`in n)||n.kind===`line`&&!o&&!(i.onRedact&&cc(n.event,S())))return C(sr,{...e});let{event:s}=n
,{amendments:c,deliveries:l,channel:u}=X(r).value
,d=s.type===`message_deleted`
,f=!d&&c.get(s.seq)||{}
,p=l.get(s.seq)
,m=r.party(s.by)?.role===`customer`&&!(`external`in s&&s.external)
,h=n.kind===`file`?n.event:f.file
,g=u!==``&&s.audience===`all`
,_=`cc`in s?s.cc:void 0
,y=s.type===`message`&&cu(s)
,ee=[`entry`,m?`inbound`:`outbound`,g&&`on-channel`,f.isRetracted&&`retracted`]
;return C(`div`,{class:ee.filter(Boolean).join(` `),"data-status":p?.status,children:[`reply_to`in s&&s.reply_to!==void 0&&C($,{model:r,seq:s.reply_to}),`reply_to_id`in s&&s.reply_to_id&&C(au,{model:r,id:s.reply_to_id}),C(`div`,{class:`entry-row`,children:[h?C(od,{file:h,model:r,isGone:f.isGone===!0}):o?C(cd,{event:s,model:r,amendment:f}):C(sr,{...e,row:a.value?uu(n):n}),i.onQuote&&g&&!d&&C(w,{bare:!0,small:!0,class:`entry-action`,icon:t,iconLabel:z(`message.reply`),onClick:()=>i.onQuote?.(s.seq)}),i.canWrite&&!u&&!f.isRetracted&&s.type===`message`&&r.isMine(s.by)&&C(dd,{event:s,model:r}),i.onRedact&&C(ud,{event:s,amendment:f,isUnfolded:a.value,onRedact:i.onRedact})]}),f.caption&&C(sd,{text:f.caption}),i.Below&&m&&C(i.Below,{model:r,event:s}),C(`div`,{class:`entry-notes`,children:[C(ld,{event:s,amendment:f}),!u&&s.type===`message`&&s.email&&C(`span`,{children:z(`email.by`)}),!!_?.length&&C(`bdi`,{children:[`Cc: `,_.join(`, `)]}),y&&C(du,{isUnfolded:a}),p&&C(td,{delivery:p,lacksReceipts:i.lacksReceipts===!0,hasSendDelay:i.hasSendDelay===!0,onResend:i.canWrite?()=>ad(r,`resend`,s.seq):void 0,onCancel:i.canWrite?()=>ad(r,`retract`,s.seq):void 0})]})]})}
function id({rows:e,...t}){return C(`details`,{class:`events`,children:[C(`summary`,{children:ot(`event.folded`,{count:e.length})}),e.map(e=>C(rd,{...t,row:e},e.key))]})}
function ad(e,t,n){if(!(e instanceof ln))return;let r=e.thread.outbox.find(({frame:e})=>e.op===t&&e.seq===n)
;r&&r.state!==`refused`||(r&&e.withdraw(r),e.thread.post({op:t,seq:n}))
}
function od({file:e,model:t,isGone:n}){return C(ur,{event:e,model:t,isGone:n,isStaff:!0,author:Z(e,t),whisper:ei(e,t),children:!n&&e.mime.startsWith(`audio/`)&&C(su,{model:t,seq:e.seq,name:e.name})})}
function sd({text:e}){return C(`div`,{class:`entry-row`,children:C(`div`,{class:`message theirs customer`,children:C(`div`,{class:`what`,children:C(`p`,{class:`text`,dir:`auto`,children:C(ti,{text:e})})})})})}
function cd({event:e,model:t,amendment:n}){return C(`div`,{class:`message placeholder last theirs ${t.party(e.by)?.role??`system`}`,"data-seq":e.seq,children:[C(`div`,{class:`what`,children:e.type===`attachment_pending`?C(O,{children:[C(`p`,{class:`author`,children:Z(e,t)}),C(ou,{event:e,failure:n.failure})]}):C(`p`,{class:`text soft`,children:z(`message.unsent`)})}),C(`span`,{class:`at`,children:C(`time`,{dateTime:e.at,title:A(e.at),children:on(e.at)})})]})}
function ld({event:e,amendment:{reactions:t,isEdited:n,isRetracted:r}}){return C(O,{children:[[...t??[]].map(([e,t])=>C(`span`,{class:`reaction`,children:[C(`span`,{class:`unseen`,children:[z(`message.reaction`),` `]}),t]},e)),n&&C(`span`,{children:z(`message.edited`)}),r&&C(`span`,{children:z(`message.retracted`)}),e.type===`message`&&e.template&&C(`span`,{children:z(`message.template`,{name:D(e.template.key)})})]})}
function ud({event:e,amendment:t,isUnfolded:n,onRedact:r}){let i=cc(e,S(),t)
;return i?C(w,{bare:!0,small:!0,class:`entry-action`,icon:re,iconLabel:z(`message.redact`),onMouseDown:e=>e.preventDefault(),onClick:({currentTarget:t})=>r({...i,selected:ac(t.closest(`.entry`),n?``:lu(e))})}):null}
function dd({event:t,model:n}){let r=v(!1)
,i=v(0)
,a=_(X(n).peek().service)?.retract_within_s??0
,o=Date.parse(t.at)+a*1e3
,s=a>0&&i.value!==o?o-e.now():0
;return h(()=>{let e=s>0?setTimeout(()=>i.value=o,s):void 0
;return()=>clearTimeout(e)},[o]),s<=0?null:C(w,{bare:!r.value,small:!0,class:`entry-action`,onClick:()=>{r.value&&ad(n,`retract`,t.seq),r.value=!r.value
},onBlur:()=>r.value=!1,children:z(r.value?`message.retractSure`:`message.retract`)})}
var ef=[`data`,`identified`,`queued`,`joined`,`left`,`away`,`back`,`assigned`,`transferred`,`inbox_changed`,`parked`,`unparked`,`reply_deadline_missed`,`concluded`,`disposition`,`stopped`]
,tf=e=>e?.kind===`line`&&ef.includes(e.event.type)
;function nf(e){let t=[]
;for(let n
 of e){let r=t.at(-1)
;tf(r)&&tf(n)&&n!==e.at(-1)?t[t.length-1]={...r,folded:[...r.folded??[r],n]}:t.push(n)
}return t}
function rf({model:e,describe:t=lr,canWrite:n,onQuote:i,Below:a,...o}){let{session:s}=e
,{channel:c}=X(e).value
,l=un(()=>m(()=>X(e).value.events),[e])
,u=r((e,n)=>{let r=eu(e,n)
;return r===void 0?t(e,n):r},[t])
,{data:d}=T(async()=>c?q(s):null,`${s} ${c}`)
,f=d.value?.capabilities!=null&&!d.value.receipts
,p=d.value?.kind===`email`
,h=v(null)
,g=ic(e)?t=>h.value={model:e,message:t}:void 0
;return C(nd.Provider,{value:{canWrite:n,onQuote:i,Below:a,lacksReceipts:f,hasSendDelay:p,onRedact:g},children:[C(or,{...o,model:e,events:l,Row:rd,fold:nf,describe:u,author:Z,whisper:(e,t)=>ei(e.event,t),original:cr}),h.value&&C(sc,{...h.value,onClose:()=>h.value=null})]})}
function af({frame:e}){return e.template?z(`message.template`,{name:D(e.template)}):e.op===`resend`?z(`status.resend`):e.op===`retract`?z(`message.retract`):void 0}
var of=`system.sample`
,sf=ne(!1)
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
;r<uf&&t();r+=1){let t=await M(`GET /v1/sessions/{session}/events`,{path:{session:e},query:{from:i,limit:lf,wait:0}})
;if(n.push(...t.events),!t.more||tp(n).text)break;i=t.next
}return tp(n)}
var rp=[]
;function ip(e,t){let n=(rp.length<df?Promise.resolve():rp.shift()??Promise.resolve()).then(()=>ct(()=>np(e,t))).catch(()=>null)
;return rp.push(n),n}
export{ao as A,ui as B,ts as C,so as D,lo as E,na as F,ai as H,ea as I,z as L,U as M,H as N,no as O,V as P,P as R,is as S,uo as T,ii as U,oi as V,cs as _,rf as a,ss as b,X as c,nl as d,tl as f,us as g,ds as h,sf as i,io as j,ro as k,K as l,rc as m,tp as n,af as o,uc as p,cf as r,$ as s,ip as t,q as u,ls as v,es as w,G as x,os as y,I as z};