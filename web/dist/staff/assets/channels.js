const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./contact-NewMessage.js`,`./shared.js`,`./shared.css`,`./talk.js`,`./talk.css`]))=>i.map(i=>d[i])
;import{$n as e,$r as t,$t as n,An as r,Ar as i,At as a,Ct as o,Dr as s,Er as c,Fn as l,Fr as u,G as d,Gr as f,Gt as p,Ir as m,It as h,Jn as g,Jr as _,K as v,Kt as ee,Lr as y,Lt as te,Mr as ne,Mt as re,Nt as ie,On as b,Or as ae,Ot as oe,P as se,Pt as ce,Qn as le,Qr as ue,Rt as de,Sn as et,Tr as tt,Vn as nt,Vr as x,X as rt,Xr as it,Yr as at,Zr as S,_t as C,an as ot,cr as st,ct,dt as lt,fr as ut,gt as dt,ii as en,in as tn,it as nn,jn as rn,kn as w,mr as an,ni as T,nr as on,on as sn,pn as E,pr as cn,qr as ln,sn as un,st as dn,ti as D,ut as er,vr as O,wn as k,wt as A,xn as tr,xr as nr}from"./shared.js";import{C as rr,D as ir,O as ar,T as or,a as sr,b as cr,c as lr,d as ur,f as dr,j as ei,l as ti,m as ni,o as ri,p as ii,r as ai,u as oi,y as j}from"./talk.js";var si=new Map([[`whatsapp`,tn],[`twilio`,E],[`smpp`,E],[`sms`,E],[`email`,n],[`telegram`,ot],[`instagram`,re]])
,ci=e=>si.get(e)??a
;function li({channel:e,...t}){let n=e?ci(w(e)?.kind??e):et
;return k(n,{...t})}
function ui({channel:e,bare:t}){if(!e)return null;let n=r(e)
;return k(`span`,{class:`channel-badge`,title:n,children:[!t&&k(li,{channel:e,size:`small`}),k(`span`,{class:`cut`,dir:`auto`,children:n})]})}
var M=`customer.subject`
,N=`system.cc`
,di=`staff.email_cc`
,ea=`system.written_to`
,P=(e=``)=>e.split(/[\s,;<>"]+/).filter(t=>e.includes(`<`)?t.includes(`@`):t)
,F=e=>/^[^@<>()[\]:"*\\]+@[\p{L}\p{N}-]+(\.[\p{L}\p{N}-]+)+$/u.test(e)
,ta=e=>e.startsWith(`unverified:`)
,na=e=>e.replace(/^(unverified:)?(service=.*:)?/,``)
,I={"status.sending":`Sending`,"status.retrying":`Not sent yet, retrying`,"status.sent":`Sent`,"status.delivered":`Delivered`,"status.read":`Read`,"status.skipped":`Not sent`,"status.failed":`Failed`,"status.duplicated":`Possibly sent twice`,"status.fallback":`Simplified for this channel`,"status.final":`This channel does not report delivery or reading, so Sent is the final status.`,"status.code":`Provider code: {code}`,"status.resend":`Resend`,"status.cancel":`Cancel sending`,"reason.unavailable":`The provider is unavailable.`,"reason.rate_limited":`The provider's rate limit was reached.`,"reason.credentials":`The provider rejected our account. Tell an administrator.`,"reason.timeout":`The provider did not confirm the message, but it may have arrived.`,"reason.reply_window_closed":`The reply window was closed.`,"reason.quota_exceeded":`No messages were left until the customer writes again.`,"reason.opted_out":`The customer has opted out.`,"reason.unreachable":`The customer cannot be reached at this address.`,"reason.unsupported":`The channel cannot carry this content.`,"reason.template":`The provider rejected the template or its values.`,"reason.rejected":`The provider rejected the message.`,"reason.expired":`It could not be sent in time.`,"reason.unconfigured":`The channel is no longer configured.`,"reason.automatic_limit":`Automatic messages to this address are paused to prevent a loop.`,"reason.cancelled":`It was canceled or no longer needed.`,"message.edited":`Edited`,"message.unsent":`The customer unsent this message`,"message.retracted":`Retracted`,"message.retract":`Retract`,"message.retractSure":`Retract this message?`,"message.redact":`Redact`,"redact.title":`Redact a message`,"redact.titleField":`Redact a text`,"redact.wholeField":`Redact whole text`,"redact.data":`Redact customer data`,"redact.select":`Select the text to remove, or select nothing to remove all of it`,"redact.result":`Result`,"redact.selection":`Redact selection`,"redact.whole":`Redact whole message`,"redact.versions":`The message was edited. Its earlier versions are redacted completely.`,"redact.warning":`This cannot be undone. Copies that were already sent to other systems stay there.`,"message.reply":`Reply with a quote`,"message.reaction":`Reaction:`,"message.template":`Template: {name}`,"message.fromApp":`Sent from the {app} app`,"message.fromOtherApp":`Sent from another app`,"quote.label":`In reply to`,"quote.missing":`An earlier message`,"quote.drop":`Remove the quote`,"file.unnamed":`File`,"file.pending":`Receiving the file`,"file.failed.unavailable":`The file could not be downloaded. Ask the customer to send it again.`,"file.failed.too_large":`The file is too large and was not stored.`,"file.failed.type":`Files of this type are not accepted.`,"file.failed.infected":`The virus scanner rejected the file.`,"file.failed.not_allowed":`This conversation accepts no more files.`,"file.unplayable":`This browser cannot play the recording. Download it to listen.`,"event.optedOut":`The customer opted out of messages on this channel`,"event.optedIn":`The customer accepts messages again`,"event.entry":`The customer came from: {entry}`,"event.emailed":`Unread messages were emailed to the customer`,"event.emailDelayed":`The email to the customer is delayed and will be retried`,"event.emailBounced":`The mail server rejected the customer's email address`,"event.emailFailed":`Unread messages could not be emailed to the customer`,"window.days":`{count} days left to reply`,"window.hours":`{count} h left to reply`,"window.minutes":`{count} min left to reply`,"window.quota":`{left} of {limit} messages left`,"closed.window":`The reply window is closed.`,"closed.quota":`No messages are left.`,"closed.optedOut":`The customer has opted out. Nothing can be sent on this channel until they opt in again.`,"closed.useTemplate":`Until the customer writes, you can only send a template. Your draft is kept.`,"closed.wait":`You can reply when the customer writes again. Your draft is kept.`,"sms.segments":{one:`{count} SMS segment`,other:`{count} SMS segments`},"sms.ucs2":`{character} forces UCS-2, which has shorter segments`,"fallback.menu":`This channel shows the choices as a numbered menu:`,"fallback.cards":`This channel sends the cards one by one:`,"fallback.link":`This channel shows the link as text:`,"fallback.form":`This channel has no forms, and sends only the text:`,"fallback.markup":`WhatsApp receives the formatting in its own notation:`,"fallback.plain":`This channel has no formatting, and sends:`,"fallback.file":`This channel sends the file as a link.`,"template.open":`Template`,"template.choose":`Choose a template`,"template.title":`Send a template`,"template.value":`Value {number}`,"template.preview":`Preview`,"template.send":`Send template`,"new.title":`New message`,"new.channel":`Channel`,"new.phone":`Phone number`,"email.to":`To: {address}`,"email.subject":`Subject: {subject}`,"email.cc":`Cc recipients will not get your reply: {addresses}`,"email.unverified":`Unverified sender: someone else may have used this address.`,"email.hint":`Write an email. Alt+Enter sends it.`,"email.by":`By email`,"email.unfold":`Show quoted text`,"email.fold":`Hide quoted text`,"email.writtenTo":`Sent to {address}`,"email.addCc":`Add an address`,"email.add":`Add {address}`,"email.remove":`Remove {address}`,"email.badCc":`Cc takes up to ten addresses, such as ann@example.com.`,"email.forward":`Forward by email`,"email.forwarded":`Forwarded by email`,"linked.merged_from":`Merged: {subject}`,"linked.forward_answered":`Forward, not visible to the customer: {subject}`,"linked.reopens":`Before reopening`,"linked.unreadable":`A linked conversation was erased, or you may not read it.`,"email.source":`Original conversation`,"email.copy":`Latest forward`,"redact.forwarded":`Messages were forwarded. The stored copies are redacted too, but not the sent emails.`,"new.to":`To`,"new.subject":`Subject`,"new.include":`Messages and files to include`,"new.openSubject":`This person already has an open conversation with this subject.`,"new.badAddress":`Enter one recipient's address, such as ann@example.com.`,"new.badSelection":`Select 1 to 100 messages or files.`,"new.address":`Address`,"new.name":`Customer's name`,"new.optional":`optional`,"new.kind":`Send`,"new.text":`Text`,"new.message":`Message`,"new.needsWindow":`This channel accepts text only if the customer has written recently.`,"new.send":`Send`,"new.open":`This customer already has an open conversation on this channel.`,"new.blocked":`This customer is blocked. Unblock them first.`,"block.open":`Block`,"block.title":`Block {name}?`,"block.channel":`This ends the conversation. New messages from this address are dropped until the block expires.`,"block.web":`This ends the conversation. New chats of this contact close at once until the block expires.`,"block.for":`Duration`,"block.days":{one:`{count} day`,other:`{count} days`},"block.until":`Blocked until {time}`,"block.lift":`Unblock`}
,L=m(I,{de:()=>u(()=>import(`./channels-de.js`),[],import.meta.url)})
,ra=10
;function ia({outbox:e},t){return P(e.value.flatMap(({frame:e,state:t})=>e.op===`data`&&t!==`refused`?e.set?.[`staff.email_cc`]??[]:[]).at(-1)??t[`staff.email_cc`]).filter(F)}
function aa({model:e,data:t}){let n=ia(e,t)
,r=[...n,...P(t[ea])]
,i=P(t[N]).filter(e=>F(e)&&!r.includes(e))
,a=t=>e.thread.post({op:`data`,set:{[di]:t.join(`, `)}})
,s=e=>{let t=[...new Set([...n,...P(e.value)])]
;if(t.length>ra||!t.every(F))return e.setCustomValidity(L(`email.badCc`));t.length>n.length&&a(t),e.value=``
}
;return k(`fieldset`,{class:`email-cc`,"aria-label":`Cc`,children:[`Cc:`,n.map(e=>k(`span`,{class:`chip`,children:[k(`bdi`,{class:`cut`,children:e}),k(o,{bare:!0,small:!0,icon:te,iconLabel:L(`email.remove`,{address:e}),onClick:()=>a(n.filter(t=>t!==e))})]},e)),i.slice(0,ra-n.length).map(e=>k(o,{bare:!0,small:!0,icon:sn,onClick:()=>a([...n,e]),children:k(`span`,{class:`cut`,children:L(`email.add`,{address:e})})},e)),k(`input`,{inputMode:`email`,autocomplete:`off`,"aria-label":L(`email.addCc`),placeholder:L(`email.addCc`),onInput:({currentTarget:e})=>e.setCustomValidity(``),onBlur:({currentTarget:e})=>s(e),onKeyDown:e=>{e.key!==`Enter`||e.isComposing||(e.preventDefault(),s(e.currentTarget),e.currentTarget.reportValidity())
}})]})}
function oa({model:e,channel:t,data:n}){let r=t?.kind===`email`?t.address:``
,[i,a]=[n[M],n[N]]
,{value:o}=e.events
,s=o[0]?.by_staff&&!o.some(e=>e.type===`message`&&e.email)
,c=t?.forwarded_from??n[`system.continues`]
;return k(`div`,{class:`channel-status email-header`,children:[r&&k(`span`,{class:`cut`,children:L(`email.to`,{address:y(na(r))})}),r&&i&&k(`span`,{class:`cut`,title:i,children:L(`email.subject`,{subject:(s&&t?.cc?``:`Re: `)+y(i)})}),c&&k(`a`,{href:rt({open:c}),children:L(`email.source`)}),n[`system.forwarded_to`]&&k(`a`,{href:rt({open:n[`system.forwarded_to`]}),children:L(`email.copy`)}),ta(r)&&k(`span`,{class:`caution`,children:L(`email.unverified`)}),t?.cc&&k(aa,{model:e,data:n}),a&&!t?.cc&&k(`span`,{class:`caution cut`,title:a,children:L(`email.cc`,{addresses:y(a)})})]})}
var R=e=>e.filter(e=>e?.trim()).join(`
`)
;function z(e,t,n){let r=t?.items[0]
;if(!t||!r)return null;switch(t.type){case`quick_replies`:case`list`:case`time`:return sa(t,n)?null:{kind:`menu`,text:R([ei(e,t),la(t.items)])};case`cards`:return ca(t,n)?null:{kind:`cards`,text:ua(ei(e,t),t)};case`link`:return n.link&&r.url?null:da(e,r);case`media`:return r.file||eo(r.url)&&n.files.length>0?null:da(e,r);case`form`:return n.forms?null:{kind:`form`,text:e}}}
function sa({type:e,items:t,multiple:n},r){let i=e=>e!==null&&t.length>=e.min_items&&t.length<=e.max_items&&(e.multiple||!n)
;return i(r.quick_replies)||i(r.list)||e===`time`&&i(r.time)}
function ca({items:e},{cards:t}){return!t||e.length<t.min_cards||e.length>t.max_cards?!1:e.every(({actions:e=[]})=>e.length<=t.max_actions)}
function la(e,t=1){return R(e.flatMap(({title:n,text:r,section:i},a)=>[i===e[a-1]?.section?void 0:i,`${t+a}. ${n}${r?` - ${r}`:``}`]))}
function ua(e,{items:t}){let n=1
;return[e,...t.map(({title:e,text:t,image:r,actions:i=[]})=>{let a=i.filter(({url:e})=>!e)
,o=i.filter(({url:e})=>e).map(e=>`${e.title}: ${e.url}`)
;return n+=a.length,R([e,t,r,...o,la(a,n-a.length)])})].filter(Boolean).join(`

`)}
function da(e,{title:t,text:n,url:r}){return{kind:`link`,text:R([e,...[t,n,r].filter(t=>t&&!e.includes(t))])}}
var eo=(e=``)=>/^[^?#]*\.(jpe?g|png)([?#]|$)/i.test(e)
;function to(e,t){if(!e)return null;let{window:n,quota:r,opted_out:i}=e
;return i?`optedOut`:n?!n.closes_at||Date.parse(n.closes_at)<=t?`window`:r?.left===0?`quota`:n.open?null:`window`:null}
function B(e,t){return t===`open`?e:(ar(),ir(e,t===`whatsapp`?`whatsapp`:`plain`))}
var no=/[\n\r -Z_a-z£¥èéùìòÇØøÅåΔΦΓΛΩΠΨΣΘΞÆæßÉ¤¡ÄÖÑÜ§¿äöñüà]/
,ro=/[\f^{}\\[~\]|€]/
,io=e=>Intl.Segmenter?Array.from(new Intl.Segmenter().segment(e),({segment:e})=>e):[...e]
;function ao(e){let t=e.normalize(`NFC`)
,n=[...t].find(e=>!no.test(e)&&!ro.test(e))
,[r,i]=n?[70,67]:[160,153]
,a=e=>e.length+(n?0:[...e].filter(e=>ro.test(e)).length)
;if(a(t)<=r)return{segments:1,forcesUcs2:n};let[o,s]=[1,0]
;for(let e
 of io(t).flatMap(e=>a(e)>i?[...e]:[e]))s+a(e)>i&&([o,s]=[o+1,0]),s+=a(e);
return{segments:o,forcesUcs2:n}}
var V=e=>e===`twilio`||e===`smpp`
;function oo({obstacle:e,onTemplate:t}){let n=e===`optedOut`
;return k(`div`,{class:`channel-notice`,role:`status`,children:[k(n?tr:h,{}),k(`p`,{children:n?L(`closed.optedOut`):k(T,{children:[k(`b`,{children:L(`closed.${e}`)}),` `,L(t?`closed.useTemplate`:`closed.wait`)]})}),!n&&t&&k(o,{small:!0,onClick:t,children:L(`template.choose`)})]})}
function so({channel:e,text:t,content:n}){let{window:r,quota:i,kind:a,capabilities:o}=e
,c=B(t,a)
,l=r?.closes_at
,u=l&&function(e,t){let n=Math.floor((Date.parse(e)-t)/6e4)
;return n>=2880?{unit:`days`,count:Math.floor(n/1440)}:n>=60?{unit:`hours`,count:Math.floor(n/60)}:{unit:`minutes`,count:Math.max(1,n)}}(l,nn.value)
;return k(`p`,{class:`channel-status`,children:[l&&u&&k(`span`,{class:u.unit===`minutes`?`running-out`:``,title:s(l),children:L(`window.${u.unit}`,{count:u.count})}),i&&k(`span`,{class:i.left<=1?`running-out`:``,children:L(`window.quota`,i)}),V(a)&&k(co,{text:(o&&z(c,n,o)?.text)??c})]})}
function co({text:e}){if(!e.trim())return null;let{segments:t,forcesUcs2:n}=ao(e.trim())
;return k(T,{children:[k(`span`,{children:L(`sms.segments`,{count:t})}),n&&k(`span`,{children:L(`sms.ucs2`,{character:y(function(e){let t=`U+${(e.codePointAt(0)??0).toString(16).toUpperCase().padStart(4,`0`)}`
;return/[\p{C}\p{Z}\p{M}]/u.test(e)?t:`${e} (${t})`}(n))})})]})}
function lo({channel:e,text:t,content:n,hasFile:r}){let{capabilities:i,kind:a}=e
,o=B(t,a)
,s=o===t?null:{kind:a===`whatsapp`?`markup`:`plain`,text:o}
,c=(i&&z(o,n,i))??s
;return k(T,{children:[c&&k(`figure`,{class:`channel-preview`,children:[k(`figcaption`,{children:L(`fallback.${c.kind}`)}),k(`p`,{dir:`auto`,tabIndex:0,children:c.text})]}),r&&i?.files.length===0&&k(`p`,{class:`channel-status`,children:L(`fallback.file`)})]})}
var uo=/\{\{\s*(\d+)\s*\}\}/g
,es=e=>Math.max(0,...Array.from(e.matchAll(uo),([,e])=>Number(e)))
,ts=(e,t)=>e.replace(uo,(e,n)=>t[Number(n)-1]?.trim().replace(/\s+/g,` `)||e)
;function ns(e,t){let n=e.split(/\{\{\s*nick\s*\}\}/)
;return n.some(e=>/\{[{%]/.test(e))?``:n.join(t)}
var rs=e=>({template:String(e.get(`template`)),values:e.getAll(`value`).map(String)})
;function is({templates:e}){let t=x(``)
,n=x({})
,r=e.find(e=>e.key===t.value)??e[0]
;if(!r)return null;let i=e=>`${r.key} ${e}`
,a=r.values.map((e,t)=>n.value[i(t)]??e)
;return k(T,{children:[k(A,{name:`template`,label:L(`template.open`),value:r.key,choices:e.map(e=>({value:e.key,label:`${O(e.key)} (${ae(e.language.replace(`_`,`-`))})`})),onChange:({currentTarget:e})=>t.value=e.value}),a.map((e,t)=>k(A,{name:`value`,label:L(`template.value`,{number:t+1}),value:e,required:!0,autocomplete:`off`,onInput:({currentTarget:e})=>n.value={...n.value,[i(t)]:e.value}},i(t))),k(`figure`,{class:`channel-preview`,children:[k(`figcaption`,{children:L(`template.preview`)}),k(`p`,{dir:`auto`,children:ts(r.text,a)})]})]})}
function as({templates:e,onSend:t,onClose:n}){return k(C,{title:L(`template.title`),action:L(`template.send`),onSubmit:e=>{t(rs(e)),n()
},onClose:n,children:k(is,{templates:e})})}
var os=[1,7,30,90,365]
,ss=7
;function cs({session:e,name:t,isOnChannel:n,revision:r}){let i={session:e}
,a=lt(()=>g(`GET /v1/sessions/{session}/block`,{path:i}),e,r)
,c=x(!1)
,{busy:l,error:u,run:d}=er()
,f=e=>d(async()=>{let t=await e()
;a.cancel(),a.data.value=t,c.value=!1
})
,p=e=>()=>{u.value=``,c.value=e
}
,m=e=>f(()=>on(`PUT /v1/sessions/{session}/block`,{path:i,body:{for:`${e.get(`days`)}d`}}))
,h=()=>f(()=>on(`DELETE /v1/sessions/{session}/block`,{path:i}))
;if(!a.data.value)return null;let{until:_}=a.data.value
;return k(T,{children:[k(`div`,{class:_?`block-control blocked`:`block-control`,children:[_&&k(`span`,{class:`grow`,title:s(_),children:L(`block.until`,{time:tt(_)})}),k(o,{small:!0,..._?{}:{bare:!0,icon:oe},onClick:_?h:p(!0),children:L(_?`block.lift`:`block.open`)})]}),c.value?k(C,{title:L(`block.title`,{name:y(t)}),action:L(`block.open`),disabled:l.value,error:u.value,onSubmit:m,onClose:p(!1),children:[k(`p`,{children:L(n?`block.channel`:`block.web`)}),k(ls,{})]}):k(dt,{text:u.value})]})}
function ls(){let e=x(String(ss))
;return k(A,{name:`days`,label:L(`block.for`),value:e.value,choices:os.map(e=>({value:String(e),label:L(`block.days`,{count:e})})),onChange:({currentTarget:t})=>e.value=t.value})}
var H=({channel:e},{identifiers:t})=>t.find(({kind:t,scope:n})=>t===`channel`&&n===e)?.value
,us=({kind:e,can_start:t})=>e===`email`&&t
,ds=(e=[],t)=>e.filter(e=>t.forward?us(e):e.can_start||H(e,t))
;function ec(e,t){let n=t.identifiers.filter(({kind:t})=>t===(e.kind===`email`?`email`:`phone`))
;return H(e,t)??(n.find(({verified:e})=>e)??n[0])?.value??``}
var U=({kind:e})=>e===`whatsapp`||V(e)
,tc=(e,t)=>e.find(({channel:e})=>e===t.channel)??e.find(e=>U(e)&&ec(e,t))??e.find(e=>H(e,t))??e.find(U)??e[0]
;function nc({recipient:e,onOpen:t}){return!l()||ds(rn.value?.channels,e).length===0?null:k(o,{small:!0,icon:a,onClick:()=>t(e),children:L(`new.title`)})}
var rc=dn(async()=>(await u(async()=>{let{NewMessageDialog:e}=await import(`./contact-NewMessage.js`)
;return{NewMessageDialog:e}},__vite__mapDeps([0,1,2,3,4]),import.meta.url)).NewMessageDialog)
;function ic(e,{from:t,to:n}){if(t>=n)return[];let r=(e.codePointAt(t-1)??0)>65535
;return[{start:[...e.slice(0,t)].length-Number(r),end:[...e.slice(0,n)].length}]}
function ac(e,t){if(!t?.text)return{from:0,to:0};let{before:n,text:r}=t
,i=oc(n+r,r).length-1
,a=oc(e,r)[i]
;return a===void 0?{from:0,to:0}:{from:a,to:a+r.length}}
function oc(e,t){let n=[]
;for(let r=e.indexOf(t)
;r>=0;r=e.indexOf(t,r+1))n.push(r);
return n}
var sc=ln(0)
,cc=t=>t instanceof d&&l()&&(e.value||le.value)
;function lc(e,t=``){let n=getSelection()
;if(!n?.rangeCount)return null;let r=n.getRangeAt(0)
,i=[...e?.querySelectorAll(`.message .text`)??[]].find(e=>e.contains(r.commonAncestorContainer))
;if(!i)return null;let a=new Range
;return a.setStart(i,0),a.setEnd(r.startContainer,r.startOffset),{before:t+a.toString(),text:r.toString()}}
async function uc(e,{versions:t,field:n},r){let i=n?{field:n}:{}
;for(let n
 of t){let a=n===t.at(-1)?r:[]
,o={session:e.session,seq:n}
;await g(`POST /v1/sessions/{session}/messages/{seq}/redact`,{path:o,body:a.length?{...i,ranges:a}:i}),e.showRedaction({...i,of:n,ranges:a}),sc.value+=1
}}
function dc({model:e,message:n,onClose:r}){let{versions:i,text:a,selected:o}=n
,s=t()
,c=S(null)
,l=x(ac(a,o))
,{busy:u,error:d,run:f}=er()
,p=a.replaceAll(`\r`,` `)
;ue(()=>{c.current?.focus(),c.current?.setSelectionRange(l.peek().from,l.peek().to)
},[]);
let m=({currentTarget:e})=>{l.value={from:e.selectionStart,to:e.selectionEnd}
}
,h=e.events.value.some(e=>e.type===`data`&&e.set[`system.forwarded_to`])
,g=ic(a,l.value)
;return k(C,{title:L(n.field?`redact.titleField`:`redact.title`),action:L(g.length?`redact.selection`:n.field?`redact.wholeField`:`redact.whole`),disabled:u.value,error:d.value,onSubmit:()=>void f(()=>uc(e,n,g).then(r)),onClose:r,children:[k(`div`,{class:`labelled`,children:[k(`label`,{class:`label`,for:s,children:L(`redact.select`)}),k(`textarea`,{id:s,ref:c,class:`field`,rows:4,dir:`auto`,inputMode:`none`,spellcheck:!1,"aria-readonly":`true`,value:p,onBeforeInput:e=>e.preventDefault(),onInput:({currentTarget:e})=>e.value=p,onSelect:m,onKeyUp:m,onClick:m})]}),k(`div`,{class:`labelled`,children:[k(`span`,{class:`label`,children:L(`redact.result`)}),k(`p`,{class:`redacted-preview`,dir:`auto`,children:an(a,g)})]}),i.length>1&&!n.field&&k(`p`,{children:L(`redact.versions`)}),h&&k(`p`,{children:L(`redact.forwarded`)}),k(`p`,{class:`soft`,children:L(`redact.warning`)})]})}
function el(e,t,{edits:n=[],caption:r,file:i}={}){let a=(t,n)=>n?{versions:[e.seq],text:n,field:t}:null
;return e.type===`message`||e.type===`note`?{versions:[e.seq,...n],text:e.text}:r?{versions:n,text:r}:t?e.type===`consult_requested`?a(`note`,e.note):e.type===`attachment_pending`?i?{versions:[...e.name?[e.seq]:[],i.seq],text:i.name,field:`name`}:a(`name`,e.name):e.type===`notice`?e.kind===`url`?a(`url`,e.url):e.kind===`file`?a(`name`,e.name):null:null:null}
function tl(e){let t=(e,t,n={})=>Object.entries(n).map(([n,r])=>({versions:[e],text:r,field:t+n}))
;return e.flatMap(e=>{let{seq:n}=e
;return e.type===`created`?[...t(n,`contact.`,e.contact),...t(n,`data.`,e.data)]:e.type===`joined`&&e.party.role===`customer`?t(n,``,{nick:e.party.nick}):e.type===`notice`&&e.kind===`nick`?t(n,``,{nick:e.nick}):`cc`in e&&e.cc?t(n,``,{cc:e.cc.join(`, `)}):e.type===`data`?t(n,`data.`,e.set):[]}).filter(({text:e})=>/[^*]/.test(e))}
function nl({model:e}){let t=x(null)
;if(!cc(e)||!b())return null;let n=tl(e.events.value)
;return k(T,{children:[n.length>0&&k(se,{label:L(`redact.data`),icon:p,children:k(`div`,{class:`redact-values`,children:n.map(e=>k(o,{bare:!0,onClick:()=>t.value=e,children:k(`span`,{class:`cut`,children:[e.field===`nick`?L(`new.name`):lr(e.field.replace(/^\w+\./,``)),`:`,` `,k(`bdi`,{children:e.text})]})},`${e.versions} ${e.field}`))})}),t.value&&k(dc,{model:e,message:{...t.value,selected:null},onClose:()=>t.value=null})]})}
var W=([e])=>e?.type===`created`&&e.channel||``
,G=e=>g(`GET /v1/sessions/{session}/channel`,{path:{session:e}})
,rl=[`attachment_pending`,`reaction`,`opt_out_changed`,`resend_requested`]
,il=new WeakMap
;function al(e){let{session:t,events:n,outbox:r}=e
,i=il.get(e)??new ct(()=>G(t))
;il.set(e,i);
let a=W(n.value)
,o=n.value.findLast(e=>j(e)!==null||rl.includes(e.type))
,s=r.value.findLast(({state:e})=>e===`refused`)
,c=a!==``&&!i.data.value&&!i.problem.value
,l=S(``)
;return a&&!(c&&l.current)&&(l.current=`${o?.seq} ${s?.n}`),D(()=>(a&&i.load(),()=>i.cancel()),[i,a,l.current]),c?void 0:i.data.value}
var ol=e=>_(()=>f(()=>to(e,nn.value)),[e]).value
,K=[void 0,`sent`,`delivered`,`read`]
,q=(e,t)=>e&&K.indexOf(e)>K.indexOf(t)?e:t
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
,s=n===`sent`?q(e.reached,`sent`):e.reached
;if(e.status===`failed`)return{...o,reached:s};let c=s!==void 0||o.duplicated||e.reason===`timeout`
;if(n===`skipped`&&c)return{...o,status:`skipped`,reason:`timeout`};let l={sent:r?`sending`:q(s,`sent`),unknown:`sending`,retrying:`retrying`,failed:`failed`,skipped:`skipped`}
;return{...o,status:l[n]??e.status,reached:s,reason:i,code:a}}
function ul(e,t){let{of:n,status:r,reason:i,code:a}=t
,o=e.get(n)
;if(o){if(r===`failed`)e.set(n,{...o,status:r,reason:i,code:a});
else if(e.set(n,dl(o,r)),t.up_to)for(let[t,n]
of e)n.position<o.position&&(n.status===`sent`||n.status===`delivered`)&&e.set(t,dl(n,r))
}}
function dl(e,t){let n=q(e.reached,t)
;return(e.status===`failed`||e.status===`skipped`?!e.reached:K.some(t=>t===e.status))?{...e,status:n,reached:n,reason:void 0,code:void 0}:{...e,reached:n}}
function eu(e,t){let n=sl(e)
,r=e=>[`sending`,`retrying`].includes(n.get(e)?.status??``)
;return e.filter(({seq:e,by:n})=>n!==void 0&&t(n)&&r(e)).map(({seq:e})=>e)}
function tu(e){let t=new Map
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
}else o.type===`reaction`?r(a(o.of),{reactions:nu(n.get(a(o.of)),o)}):o.type===`attachment_failed`?r(o.of,{failure:o.why}):o.type===`notice`&&o.kind===`file`&&o.attachment!==void 0?(i.set(o.seq,o.attachment),r(o.attachment,{file:o})):(o.type===`file_gone`&&r(a(o.of),{isGone:!0}),t.set(o.seq,o));
return{events:[...t.values()].sort((e,t)=>e.seq-t.seq),bySeq:t,amendments:n}}
function nu(e,{by:t,emoji:n}){let r=new Map(e?.reactions)
;return n?r.set(t,n):r.delete(t),r}
var ru=new WeakMap
;function J(e){let t=ru.get(e)??f(()=>{let{value:t}=e.events
,n=t[0]?.type===`created`?t[0].service:``
;return{...tu(t),channel:W(t),service:n,deliveries:sl(t)}})
;return ru.set(e,t),t}
var iu=[`referral_title`,`referral_text`,`referral_ref`,`intent`,`group`,`referral_type`,`referral_id`]
;function au(e,t){switch(e.type){case`message_deleted`:return L(`message.unsent`);case`attachment_pending`:return e.name||L(`file.unnamed`);case`data`:{let n=e.set[N]
;if(n)return`Cc: ${y(n)}`;if(e.set[`system.forwarded_to`])return L(`email.forwarded`);if(e.set[`system.written_to`])return L(`email.writtenTo`,{address:y(e.set[ea])});if(`staff.email_cc`in e.set||e.removed?.includes(`staff.email_cc`))return null;let r=e.set[M]
;if(r&&w(J(t).peek().channel)?.kind===`email`)return L(`email.subject`,{subject:y(r)});let i=iu.flatMap(t=>e.set[`system.${t}`]??[]).slice(0,2)
;return i.length>0?L(`event.entry`,{entry:i.map(y).join(` · `)}):void 0}case`opt_out_changed`:return L(e.opted_out?`event.optedOut`:`event.optedIn`);case`delivery_recorded`:{let n=t.events.peek().find(t=>t.type===`delivery_target_added`&&t.target===e.target)
;return n?.type!==`delivery_target_added`||n.kind!==`email`?null:e.outcome===`sent`?L(`event.emailed`):e.outcome===`retrying`?L(`event.emailDelayed`):e.reason===`unreachable`?L(`event.emailBounced`):e.outcome===`failed`?L(`event.emailFailed`):null}case`attachment_failed`:case`delivery_status`:case`delivery_target_added`:case`delivery_target_removed`:case`message_edited`:case`message_redacted`:case`reaction`:case`resend_requested`:case`superseded`:return null;default:e.type
}}
var ou=new Map([[`whatsapp`,`WhatsApp`],[`messenger`,`Messenger`],[`instagram`,`Instagram`],[`x`,`X`]])
;function Y(e,t){if(!(`external`in e&&e.external))return sr(e,t);let n=ou.get(w(J(t).peek().channel)?.kind)
;return n?L(`message.fromApp`,{app:n}):L(`message.fromOtherApp`)}
var su=16
,X=new Map
;function cu(e,t){let n=`${e} ${t}`
,r=X.get(n)??ai(e,t).finally(()=>X.delete(n))
;return X.set(n,r),r}
async function lu(t,n){let r=t.files?.through||(e.peek()?``:t.session)
;for(let e=t
,i=0
;i<su;i+=1){let[t]=e.events.peek()
,i=t?.type===`created`&&t.reopens
;if(!i)break;e=await cu(i,r).catch(e=>{if(r&&e instanceof ut&&!e.retryable)return cu(i,``);throw e});
let a=e.events.peek().find(e=>e.id===n)
;if(a)return{model:e,seq:a.type===`delivery_recorded`?a.of:a.seq}}return null}
function Z({model:e,seq:t}){let{bySeq:n,amendments:r}=J(e).value
,i=n.get(t)
,a=i?.type===`attachment_pending`?r.get(t)?.file??i:i
,o=e.party(i?.by)
;return k(`blockquote`,{class:`quote`,children:[k(`span`,{class:`unseen`,children:[L(`quote.label`),` `]}),o?.nick&&k(`b`,{children:rr(o)}),k(`span`,{class:`cut`,dir:`auto`,children:(a&&(j(a)??au(a,e)))??L(`quote.missing`)})]})}
function uu({model:e,id:t}){let{data:n}=lt(()=>lu(e,t),`${e.session} ${t}`)
;return k(Z,{...n.value??{model:e,seq:0}})}
function du({event:e,failure:t}){let n=t&&(`file.failed.${t}`in I?t:`unavailable`)
;return k(T,{children:[k(`p`,{class:`row`,children:[k(ee,{size:`large`}),k(`span`,{class:`cut`,dir:`auto`,children:e.name||L(`file.unnamed`)}),e.bytes!==void 0&&k(`span`,{class:`soft`,children:ne(e.bytes)})]}),k(`p`,{class:`small-text ${n?`trouble`:`soft`}`,children:L(n?`file.failed.${n}`:`file.pending`)})]})}
function ed({model:e,seq:t,name:n}){let r=x(``)
,i=x(!1)
,a=S(null)
,o=n=>e.files?.link(t,n).then(e=>r.value=e.playable?`${e.url}${n?`#${Date.now()}`:``}`:``,()=>r.value=``)
;return D(()=>void o(!1),[t]),i.value?k(`p`,{class:`small-text soft`,children:L(`file.unplayable`)}):r.value?k(`audio`,{controls:!0,preload:`metadata`,src:r.value,"aria-label":n,onError:({currentTarget:e})=>{i.value=a.current!==null,a.current={time:e.currentTime,wasPlaying:!e.paused},i.value||o(!0)
},onLoadedData:({currentTarget:e})=>{let t=a.current
;a.current=null,t&&(e.currentTime=t.time),t?.wasPlaying&&e.play().catch(()=>{})
}}):null}
var td=e=>cr(e)!==e.text
,nd=e=>e.type===`message`&&e.new_text?[...e.text].slice(0,e.new_text.start).join(``):``
;function rd(e){if(e.kind!==`message`||e.event.type!==`message`)return e;let{new_text:t,...n}=e.event
;return{...e,event:n}}
function id({isUnfolded:e}){return k(o,{bare:!0,small:!0,class:`quote-toggle`,"aria-expanded":e.value,onClick:()=>e.value=!e.value,children:L(e.value?`email.fold`:`email.unfold`)})}
var ad={sending:h,retrying:h,sent:ie,delivered:ce,read:ce,skipped:te,failed:tr}
;function od({delivery:e,lacksReceipts:t,hasSendDelay:n,onResend:r,onCancel:i}){let{status:a,reached:s,reason:c,code:l,duplicated:u,fallback:d,isBlocked:f}=e
,p=ad[a]
,m=a===`sent`&&t
,h=a===`failed`
,g=c&&`reason.${c}`in I?L(`reason.${c}`):``
;return k(T,{children:[d&&k(`span`,{children:L(`status.fallback`)}),u&&s&&k(`span`,{children:[k(de,{size:`small`}),` `,L(`status.duplicated`)]}),h&&s&&s!==`sent`&&k(`span`,{children:L(`status.${s}`)}),k(`span`,{class:`delivery ${a}`,title:m?L(`status.final`):l&&L(`status.code`,{code:l}),children:[k(p,{size:`small`}),` `,L(`status.${a}`),g&&`${a===`retrying`?`.`:`:`} ${g}`,m&&k(`span`,{class:`unseen`,children:[`. `,L(`status.final`)]})]}),h&&r&&k(o,{small:!0,onClick:r,children:L(`status.resend`)}),(a===`retrying`||f||n&&a===`sending`)&&i&&k(o,{small:!0,onClick:i,children:L(`status.cancel`)})]})}
var Q=en({})
;function sd(e){let{row:t,model:n}=e
,r=it(Q)
,i=x(!1)
;if(t.kind===`line`&&t.folded)return k(cd,{...e,rows:t.folded});let a=t.kind===`line`&&(t.event.type===`attachment_pending`||t.event.type===`message_deleted`)
;if(!(`event`in t)||t.kind===`line`&&!a&&!(r.onRedact&&el(t.event,b())))return k(dr,{...e});let{event:s}=t
,{amendments:c,deliveries:l,channel:u}=J(n).value
,d=s.type===`message_deleted`
,f=!d&&c.get(s.seq)||{}
,p=l.get(s.seq)
,m=n.party(s.by)?.role===`customer`&&!(`external`in s&&s.external)
,h=t.kind===`file`?t.event:f.file
,g=u!==``&&s.audience===`all`
,_=`cc`in s?s.cc:void 0
,v=s.type===`message`&&td(s)
,ee=[`entry`,m?`inbound`:`outbound`,g&&`on-channel`,f.isRetracted&&`retracted`]
;return k(`div`,{class:ee.filter(Boolean).join(` `),"data-status":p?.status,children:[`reply_to`in s&&s.reply_to!==void 0&&k(Z,{model:n,seq:s.reply_to}),`reply_to_id`in s&&s.reply_to_id&&k(uu,{model:n,id:s.reply_to_id}),k(`div`,{class:`entry-row`,children:[h?k(ud,{file:h,model:n,isGone:f.isGone===!0}):a?k(ef,{event:s,model:n,amendment:f}):k(dr,{...e,row:i.value?rd(t):t}),r.onQuote&&g&&!d&&k(o,{bare:!0,small:!0,class:`entry-action`,icon:un,iconLabel:L(`message.reply`),onClick:()=>r.onQuote?.(s.seq)}),r.canWrite&&!u&&!f.isRetracted&&s.type===`message`&&n.isMine(s.by)&&k(rf,{event:s,model:n}),r.onRedact&&k(nf,{event:s,amendment:f,isUnfolded:i.value,onRedact:r.onRedact})]}),f.caption&&k(dd,{text:f.caption}),r.Below&&m&&k(r.Below,{model:n,event:s}),k(`div`,{class:`entry-notes`,children:[k(tf,{event:s,amendment:f}),!u&&s.type===`message`&&s.email&&k(`span`,{children:L(`email.by`)}),!!_?.length&&k(`bdi`,{children:[`Cc: `,_.join(`, `)]}),v&&k(id,{isUnfolded:i}),p&&k(od,{delivery:p,lacksReceipts:r.lacksReceipts===!0,hasSendDelay:r.hasSendDelay===!0,onResend:r.canWrite?()=>ld(n,`resend`,s.seq):void 0,onCancel:r.canWrite?()=>ld(n,`retract`,s.seq):void 0})]})]})}
function cd({rows:e,...t}){return k(`details`,{class:`events`,children:[k(`summary`,{children:nr(`event.folded`,{count:e.length})}),e.map(e=>k(sd,{...t,row:e},e.key))]})}
function ld(e,t,n){if(!(e instanceof v))return;let r=e.thread.outbox.find(({frame:e})=>e.op===t&&e.seq===n)
;r&&r.state!==`refused`||(r&&e.withdraw(r),e.thread.post({op:t,seq:n}))
}
function ud({file:e,model:t,isGone:n}){return k(ni,{event:e,model:t,isGone:n,isStaff:!0,author:Y(e,t),whisper:oi(e,t),children:!n&&e.mime.startsWith(`audio/`)&&k(ed,{model:t,seq:e.seq,name:e.name})})}
function dd({text:e}){return k(`div`,{class:`entry-row`,children:k(`div`,{class:`message theirs customer`,children:k(`div`,{class:`what`,children:k(`p`,{class:`text`,dir:`auto`,children:k(or,{text:e})})})})})}
function ef({event:e,model:t,amendment:n}){return k(`div`,{class:`message placeholder last theirs ${t.party(e.by)?.role??`system`}`,"data-seq":e.seq,children:[k(`div`,{class:`what`,children:e.type===`attachment_pending`?k(T,{children:[k(`p`,{class:`author`,children:Y(e,t)}),k(du,{event:e,failure:n.failure})]}):k(`p`,{class:`text soft`,children:L(`message.unsent`)})}),k(`span`,{class:`at`,children:k(`time`,{dateTime:e.at,title:s(e.at),children:i(e.at)})})]})}
function tf({event:e,amendment:{reactions:t,isEdited:n,isRetracted:r}}){return k(T,{children:[[...t??[]].map(([e,t])=>k(`span`,{class:`reaction`,children:[k(`span`,{class:`unseen`,children:[L(`message.reaction`),` `]}),t]},e)),n&&k(`span`,{children:L(`message.edited`)}),r&&k(`span`,{children:L(`message.retracted`)}),e.type===`message`&&e.template&&k(`span`,{children:L(`message.template`,{name:O(e.template.key)})})]})}
function nf({event:e,amendment:t,isUnfolded:n,onRedact:r}){let i=el(e,b(),t)
;return i?k(o,{bare:!0,small:!0,class:`entry-action`,icon:p,iconLabel:L(`message.redact`),onMouseDown:e=>e.preventDefault(),onClick:({currentTarget:t})=>r({...i,selected:lc(t.closest(`.entry`),n?``:nd(e))})}):null}
function rf({event:e,model:t}){let n=x(!1)
,r=x(0)
,i=nt(J(t).peek().service)?.retract_within_s??0
,a=Date.parse(e.at)+i*1e3
,s=i>0&&r.value!==a?a-st.now():0
;return D(()=>{let e=s>0?setTimeout(()=>r.value=a,s):void 0
;return()=>clearTimeout(e)},[a]),s<=0?null:k(o,{bare:!n.value,small:!0,class:`entry-action`,onClick:()=>{n.value&&ld(t,`retract`,e.seq),n.value=!n.value
},onBlur:()=>n.value=!1,children:L(n.value?`message.retractSure`:`message.retract`)})}
var af=48
,of=e=>e.type===`linked`&&e.relation!==`merged_into`&&e.relation!==`redirected`
;async function sf(e,t){for(let n
 of new Set([``,t]))try{return await ai(e,n)}catch(e){if(!(e instanceof ut)||e.retryable)throw e}return null}
async function cf(e,t){let n=[]
,r=new Set([e.session])
,i=[e]
;for(let{session:e,events:a}
of i)for(let o
 of a.peek().filter(of)){if(r.has(o.linked_session)||r.size>af)continue;let a=await sf(o.linked_session,t)
,s=a?.events.peek().some(t=>t.type===`linked`&&t.relation===`merged_into`&&t.linked_session===e)
;(o.relation!==`merged_from`||s!==!1)&&(r.add(o.linked_session),n.push({link:o,model:a}),a&&i.push(a))
}return n}
var lf=2e3
;function uf(e,t){let n=x([])
,r=e.events.value.findLast(of)
;return D(()=>{if(!r)return;let i=new ct(()=>cf(e,t))
,a=i.data.subscribe(e=>{e&&(n.value=e)
})
,o=()=>!i.data.peek()?.some(({link:e})=>e.linked_session===r.linked_session)
,s=setTimeout(()=>o()&&void i.load(),lf)
;return i.load(),()=>{clearTimeout(s),a(),i.cancel()
}},[e,t,r?.seq]),n}
function df(e){return e.events.peek().map(e=>e.type===`data`?e.set:e.type===`created`?e.data:void 0).flatMap(e=>e?.[`customer.subject`]||[]).at(0)??``}
function ep({link:e,model:t}){if(!t)return[{kind:`line`,key:e.linked_session,event:e,text:L(`linked.unreadable`)}];let n=L(`linked.${e.relation}`,{subject:y(df(t))})
;return ii(J(t).peek().events,{model:t,describe:e=>e.type===`attachment_pending`?e.name??``:null}).filter(({kind:e})=>e!==`day`).map(e=>({...e,key:`${t.session}.${e.key}`,linked:{model:t,label:n}}))}
function tp(e,t){if(t.length===0)return e;let n=[...e.filter(({kind:e})=>e!==`day`),...t.flatMap(ep)]
,r=e=>{let t=n[e]
;return t?`event`in t?t.event.at:r(e+1):``}
,i=n.map((e,t)=>({row:e,at:r(t)})).sort((e,t)=>Date.parse(e.at)-Date.parse(t.at))
;return i.flatMap(({row:e,at:t},n)=>{let r=i[n-1]
,a=!r||c(r.at,t)!==0
,{linked:o}=e
,s=o&&!a&&r.row.linked?.model===o.model?{...e,linked:{...o,label:``}}:e
;return a?[{kind:`day`,key:`d${e.key}`,at:t},s]:[s]})}
var np=[`data`,`identified`,`queued`,`joined`,`left`,`away`,`back`,`assigned`,`transferred`,`inbox_changed`,`parked`,`unparked`,`reply_deadline_missed`,`concluded`,`disposition`,`stopped`]
,rp=e=>e?.kind===`line`&&np.includes(e.event.type)
;function ip(e){let t=[]
;for(let n
 of e){let r=t.at(-1)
;rp(r)&&rp(n)&&n!==e.at(-1)?t[t.length-1]={...r,folded:[...r.folded??[r],n]}:t.push(n)
}return t}
function ap({model:e,describe:t=ri,canWrite:n,onQuote:r,Below:i,through:a=``,...o}){let{session:s}=e
,{channel:c}=J(e).value
,l=_(()=>f(()=>J(e).value.events),[e])
,u=at((e,n)=>{let r=au(e,n)
;return r===void 0?t(e,n):r},[t])
,{data:d}=lt(async()=>c?G(s):null,`${s} ${c}`)
,p=d.value?.capabilities!=null&&!d.value.receipts
,m=d.value?.kind===`email`
,h=uf(e,a)
,g=x(null)
,v=cc(e)?t=>g.value={model:e,message:t}:void 0
;return k(Q.Provider,{value:{canWrite:n,onQuote:r,Below:i,lacksReceipts:p,hasSendDelay:m,onRedact:v},children:[k(ur,{...o,model:e,events:l,Row:op,fold:e=>ip(tp(e,h.value)),describe:u,author:Y,whisper:(e,t)=>oi(e.event,t),original:ti}),g.value&&k(dc,{...g.value,onClose:()=>g.value=null})]})}
function op(e){let{linked:t}=e.row
;return t?k(`div`,{class:`linked-entry`,children:[t.label&&k(`p`,{class:`small-text soft`,children:t.label}),k(Q.Provider,{value:{},children:k(sd,{...e,model:t.model})})]}):k(sd,{...e})}
function sp({frame:e}){return e.template?L(`message.template`,{name:O(e.template)}):e.op===`resend`?L(`status.resend`):e.op===`retract`?L(`message.retract`):void 0}
function cp([e]){return e?.type===`created`&&e.data?.[`import.source`]?e.data:void 0}
var lp=`system.sample`
,up=ln(!1)
,dp=e=>e.some(e=>e.type===`created`&&lp in e.data||e.type===`data`&&lp in e.set)
,em=20
,tm=5
,nm=3
,rm=200
;function im(e){let t=e.flatMap(e=>e.type===`joined`&&e.party.role===`customer`?[e.party]:[])
,n=tu(e).events.filter(j)
,r=n.filter(e=>t.some(({party:t})=>t===e.by))
,i=cp(e)
,a=r.find(e=>!(`answer`in e&&e.answer))??(i&&n[0])
,o=e.map(e=>e.type===`created`?e.data:e.type===`data`?e.set:void 0).find(e=>e?.[`customer.subject`])?.[`customer.subject`]??i?.[`import.subject`]??``
,s=((a&&j(a))??``).slice(0,rm)
;return{nick:t[0]?.nick??``,subject:o,text:s,isSample:dp(e)}}
async function am(e,t){let n=[]
;for(let r=0
,i=0
;r<tm&&t();r+=1){let t=await g(`GET /v1/sessions/{session}/events`,{path:{session:e},query:{from:i,limit:em,wait:0}})
;if(n.push(...t.events),!t.more||im(n).text)break;i=t.next
}return im(n)}
var $=[]
;function om(e,t){let n=($.length<nm?Promise.resolve():$.shift()??Promise.resolve()).then(()=>cn(()=>am(e,t))).catch(()=>null)
;return $.push(n),n}
export{oo as A,M as B,U as C,rs as D,is as E,B as F,li as G,na as H,z as I,ci as K,oa as L,lo as M,co as N,ns as O,V as P,ia as R,ds as S,as as T,ta as U,P as V,ui as W,rc as _,cp as a,tc as b,Z as c,W as d,G as f,sc as g,nl as h,up as i,so as j,es as k,J as l,al as m,im as n,ap as o,ol as p,dp as r,sp as s,om as t,eu as u,nc as v,cs as w,us as x,ec as y,L as z};