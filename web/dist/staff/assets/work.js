const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./collaboration-InviteDialog.js`,`./shared.js`,`./shared.css`,`./assist-assist.js`,`./channels.js`,`./talk.js`,`./talk.css`,`./channels.css`,`./assist.css`,`./commands-KeyList.js`,`./palette.css`,`./commands-Palette.js`,`./contacts.js`,`./labels.js`,`./contacts.css`,`./parking-ParkDialog.js`,`./inbox-BulkActions.js`,`./inbox.css`,`./followUps-Reply.js`,`./Reply.css`,`./routing-Routing.js`,`./Routing.js`,`./Routing.css`,`./search-search.js`,`./search.css`,`./inbox-Directory.js`,`./side-Earlier.js`,`./review-Review.js`,`./Review.css`]))=>i.map(i=>d[i])
;import{$n as e,A as t,An as n,Ar as r,At as i,B as a,Bn as o,Br as s,C as c,Cn as l,Cr as u,D as d,Dn as f,Dt as p,E as m,En as h,Et as g,F as _,Fn as v,Fr as y,Ft as b,G as ee,Gn as x,Gr as S,H as C,Hn as w,Hr as te,Ht as T,I as E,In as D,Ir as ne,Jn as O,Jr as k,Jt as re,K as ie,Kn as ae,Kr as A,L as oe,Ln as se,Lr as j,Mn as M,Mt as ce,N as le,Nt as ue,O as de,On as fe,Ot as pe,P as N,Pn as me,Pr as he,Qr as P,Rn as ge,Rt as _e,S as et,Sn as tt,T as nt,Tn as F,Tr as rt,Tt as I,U as it,Un as at,Ur as ot,Vn as L,Vr as R,Vt as st,W as ct,Wr as lt,Wt as ut,X as dt,Y as ft,Z as pt,Zr as mt,_n as ht,_r as gt,at as _t,b as en,bn as tn,cn as nn,cr as rn,ct as an,dn as on,dr as sn,dt as cn,en as ln,er as un,et as dn,fn,fr as pn,ft as mn,g as hn,gn,gr as _n,in as er,ir as tr,it as nr,jn as rr,jt as ir,k as ar,kr as or,kt as sr,ln as cr,lt as z,mr as lr,mt as ur,ni as B,nn as dr,nr as V,nt as fr,ot as H,pn as pr,pt as mr,q as hr,qn as gr,qr as U,qt as _r,rn as ei,rt as ti,sr as ni,st as ri,ti as W,tn as ii,tt as ai,un as oi,ut as si,v as ci,vn as li,vt as ui,w as G,wn as di,wr as fi,wt as pi,x as mi,xn as hi,y as gi,yn as _i,z as ea,zn as K,zt as q}from"./shared.js";import{A as ta,B as na,C as ra,F as ia,H as aa,I as oa,L as sa,O as ca,P as la,S as ua,V as da,a as fa,b as pa,d as ma,f as ha,g as ga,h as _a,i as eo,k as to,l as no,m as ro,n as io,o as ao,s as oo,t as so,u as co}from"./channels.js";import{d as lo,f as uo,i as fo,n as po,r as mo}from"./contacts.js";import{A as ho,C as go,O as _o,T as es,_ as ts,b as ns,g as rs,h as is,i as as,j as os,k as ss,m as cs,n as ls,o as us,r as ds,s as fs,t as ps,v as ms,x as hs,y as gs}from"./talk.js";var J=ne({"title.calm":`Holdfast Inbox`,"title.offer":`{name} is waiting`,"title.unread":`({count}) Holdfast Inbox`,"notify.reply":`New message: {name}`,"notify.offer":`{name} is waiting for you`,"own.ready":`Available`,"own.notReady":`Unavailable`,"own.unsure":`{state} (not confirmed)`,"own.go":`Set to Available`,"own.rest":`Set to Unavailable`,"own.toggle":`Toggle availability`,"own.menu":`Set status`,"own.signOut":`Sign out`,"reason.break":`Break`,"reason.lunch":`Lunch`,"reason.after":`After-call work`,"reason.training":`Training`,"sound.off":`Sound: off`,"sound.low":`Sound: low`,"sound.full":`Sound: on`,"offer.title":`Offers`,"offer.left":`seconds left`,"offer.waits":`Wait time {time}.`,"offer.before":`Previously offered to {names}.`,"offer.afterwards":`The chat has ended and needs follow-up.`,"offer.accept":`Accept`,"offer.decline":`Decline`,"offer.acceptWhom":`Accept {name}`,"offer.declineWhom":`Decline {name}`,"list.title":`Conversations`,"list.waiting":`Live: needs reply`,"list.answered":`Live: replied`,"list.filing":`Wrap-up`,"list.finished":`Completed`,"line.writes":`Typing…`,"line.taking":`Connecting…`,"line.draft":`Draft:`,"line.unread":{one:`unread message`,other:`unread messages`},"sheet.title":`Conversation with {name}`,"sheet.back":{one:`Back to list, {count} waiting`,other:`Back to list, {count} waiting`},"sheet.closes":`This chat is inactive and will close in {time} unless a message is sent.`,"sheet.leftMessage":`Left a message`,"sheet.awayEmail":`{name} is away and will get your reply by email, at {email}.`,"sheet.away":`{name} is away and will see your messages on return.`,"lost.since":`Offline since {time}.`,"lost.writeOn":`You can keep typing. Messages are sent when the connection is restored.`,"pending.anyway":`Send anyway`,"pending.again":`Retry`,"pending.back":`Cancel sending`,"write.to":`Message type`,"write.toCustomer":`Reply to {name}`,"write.toColleagues":`Internal note`,"write.unseen":`Not visible to {name}`,"write.whisper":`Add note`,"write.whisperHint":`Write an internal note`,"write.how":`{key}: internal note`,"write.back":`{key}: reply to customer`,"responses.open":`Responses`,"responses.title":`Responses`,"responses.seen":`Preview for {name}`,"responses.noFile":`Remove attachment`,"responses.take":`insert`,"responses.none":`No matching responses. Press Enter to send the text as typed.`,"choices.open":`Add quick replies`,"choices.lines":`Quick replies, one per line`,"choices.drop":`Remove quick replies`,"transfer.go":`Transfer`,"transfer.long":`Transfer to a queue or agent`,"transfer.to":`Queue or agent`,"transfer.kind":`Transfer to`,"transfer.queue":`Queue`,"transfer.colleague":`Agent`,"transfer.name":`Name`,"transfer.agentAway":`{name} cannot accept now. The customer will wait, or get another agent.`,"transfer.queueAway":`Nobody in this queue can accept now. The customer will wait.`,"transfer.note":`Transfer note`,"transfer.unknown":`No queue or agent is named {name}. Choose one of: {names}.`,"more.title":`More`,"more.close":`End chat and start wrap-up`,"more.leave":`Return to queue`,"more.leaveCoaching":`Leave conversation`,"done.taking":`Connecting to {name}…`,"done.file":`The chat has ended. Choose an outcome and complete it.`,"done.done":`Completed.`,"done.as":`Completed: {result}.`,"done.next":`Next: {name}`,"done.close":`Dismiss`,"person.title":`Customer`,"person.long":`Show customer details and history`,"person.close":`Close`,"person.proved":`Verified: {identity}`,"person.said":`Unverified`,"earlier.title":`Previous conversations`,"earlier.all":`Show all {count}`,"past.title":`Previous conversation: {service}, {day}`,"past.back":`Back to current conversation`,"past.loads":`Loading conversation…`,"notes.later":`Cancel`,"people.title":`Participants`,"people.you":`You`,"people.away":`Away`,"people.writes":`Typing`,"people.watches":`Monitoring`,"people.coaches":`Coaching`,"people.customer":`Customer`,"people.bot":`Bot`,"people.youAnswer":`Agent`,"people.answers":`Agent`,"finish.long":`Complete with an outcome`,"finish.result":`Outcome`,"finish.note":`Closing note`,"finish.go":`Complete`,"finish.unknown":`No outcome is named {name}. Choose one of: {names}.`,"embedded.notYours":`This conversation appears here when it is offered or assigned to you.`,"empty.title":`No open conversations`,"empty.nobody":`No customers waiting`,"empty.queued":{one:`{count} customer waiting`,other:`{count} customers waiting`},"empty.offer":`Select Accept or press {key}.`,"empty.some":`No conversation selected`,"empty.ready":`You are available. A sound plays when a live chat is offered to you.`,"empty.notReady":`You are unavailable, so no live chats are offered to you.`,"status.room":`of {capacity} live chats`,"status.line":{one:`{count} in queue, waiting {time}`,other:`{count} in queue, longest wait {time}`},"status.nobody":`0 in queue`,"status.unsent":{one:`{count} unsent message`,other:`{count} unsent messages`},"status.try":`Reconnect now`,"status.mute":`Click anywhere to enable sound`,"trouble.close":`Close`,"commands.title":`Commands`,"commands.find":`Search commands and conversations`,"commands.here":`Conversation with {name}`,"commands.self":`You`,"commands.others":`Conversations`,"commands.none":`No matches`,"commands.choose":`select`,"commands.do":`run`,"keys.title":`Keyboard shortcuts`,"keys.accept":`Accept offer`,"keys.decline":`Decline offer`,"keys.next":`Next conversation`,"keys.previous":`Previous conversation`,"keys.nth":`Go to conversation 1 to 9`,"keys.part":`Move between panels`,"keys.write":`Focus the message box`,"keys.change":`{command}, {key}: change shortcut`,"keys.press":`Press keys`,"keys.how":`To change a shortcut, select it and press the new keys. Escape restores the default.`,"keys.taken":`{key} is already in use.`,"keys.bare":`{key} is needed for typing. Combine it with Ctrl or Alt.`,"keys.close":`Close`,"reason.noAnswer":`No answer`,"own.noAnswer":`You are now unavailable because of missed offers.`,"status.load":`of {capacity} capacity in use`,"status.external":`External work: {names}`,"person.verified":`Verified`,"person.previous":`Last agent`,"commands.findContacts":`Search commands, conversations and contacts`,"commands.contacts":`Contacts`,"why.title":`Why me:`,"why.preferred":`You are this customer's preferred agent.`,"why.only":`You are the only eligible agent.`,"why.first":`Best match of {count} eligible agents, idle for {idle}.`,"why.skills":`Skills: {skills}.`,"why.expanded":`Routing was expanded to tier {tier}.`,"offer.consult":`{name} asks for a consult`,"offer.conference":`{name} invites you to a conference`,"offer.colleague":`A colleague`,"pull.takeWhom":`Take {name}`,"invite.go":`Invite`,"invite.long":`Invite a colleague`,"invite.find":`Search by name, skill or queue`,"invite.whom":`Colleague or queue`,"invite.load":`load {load} of {capacity}`,"invite.available":`{count} available`,"invite.signedOut":`Signed out`,"invite.mode":`Type`,"invite.consult":`Consult`,"invite.consultHint":`Hidden from {name}. The colleague writes only internal notes.`,"invite.conference":`Conference`,"invite.conferenceHint":`The colleague joins visibly and can write to {name}.`,"invite.note":`Note for the colleague`,"invite.notSignedIn":`This colleague is not signed in.`,"invite.atCapacity":`This colleague does not have enough free capacity.`,"people.consult":`Consulting`,"people.conference":`In conference`,"people.invited.consult":`Asked to consult`,"people.invited.conference":`Invited to conference`,"colleague.conference":`Add to conference`,"colleague.conferenceWhom":`Add {name} to the conference`,"colleague.transfer":`Transfer`,"colleague.transferWhom":`Transfer to {name}`,"colleague.remove":`Remove`,"colleague.removeWhom":`Remove {name}`,"colleague.cancelWhom":`Cancel the invitation to {name}`,"colleague.leave.consult":`Leave consult`,"colleague.leave.conference":`Leave conference`,"transfer.step":`Flow step`,"transfer.toOrStep":`Queue, agent or flow step`,"transfer.return":`Offer the conversation to me afterwards`,"park.go":`Snooze`,"park.long":`Snooze this conversation`,"park.hint":`Until the customer writes, or until:`,"park.until":`Snooze until {due}`,"park.options":`More options`,"park.due":`Until`,"park.workbin":`Keep for`,"park.onDue":`If the customer has not written by then`,"park.route":`Open it again`,"park.close":`Complete it`,"park.note":`Note for the next agent`,"park.send":`Send and snooze`,"done.parked":`Snoozed until {due}.`,"followUp.unanswered":`Not answered`,"followUp.undelivered":`Not delivered`,"followUp.text":`Your reply`,"followUp.send":`Send reply`,"followUp.dismiss":`Dismiss`,"followUp.close":`Close`,"followUp.gone":`A colleague has already replied to this conversation or dismissed it.`,"followUp.channel":`Your reply starts a new conversation on the customer's channel.`,"followUp.email":`The customer gets your reply by email and in the chat window.`,"followUp.template":`The reply window has closed. You can only send an approved template.`,"followUp.no_email_address":`There is no email address to write to. The customer sees your reply only if they return to the chat.`,"followUp.no_public_url":`This service sends no email without a public URL. The customer sees your reply only if they return to the chat.`,"followUp.no_mail_server":`Email is not set up. The customer sees your reply only if they return to the chat.`,"followUp.email_bounced":`The email address was rejected. The customer sees your reply only if they return to the chat.`,"followUp.email_failed":`The last email could not be sent. If your reply fails too, the conversation is listed again.`,"followUp.session_open":`A later conversation with this customer is open. Reply there.`,"followUp.unconfigured":`The customer cannot be reached: the channel no longer exists, or the unit has no service.`,"followUp.opted_out":`The customer cannot be reached: they have opted out of messages on this channel.`,"followUp.blocked":`The customer cannot be reached while they are blocked.`,"followUp.reply_window_closed":`The customer cannot be reached: the reply window has closed, and the channel has no template.`,"workbin.resume":`Resume`,"workbin.resumeWhom":`Resume {name}`,"thread.title":`Earlier in this thread`,"tags.title":`Conversation tags`,"tags.add":`Add tag`,"line.overdue":`Overdue`,"sheet.overdue":`The reply to {name} is overdue.`,"list.compose":`Start a conversation`,"list.rejected":`Not saved: {name}`,"done.why":`Why?`,"done.whyLong":`Routing details`,"done.coach":`Monitor or coach`,"finish.spam":`Mark as spam`,"finish.noReply":`No reply needed`,"finish.send":`Send and complete`,"assign.go":`Assign`,"assign.title":`Assign this conversation`,"assign.me":`Assign to me`,"assign.find":`Find a colleague or team`,"assign.queue":`Team, unassigned`,"mention.title":`Colleagues`,"mention.hint":`Write an internal note. Type @ to notify a colleague.`,"mention.notifies":`Notifies {names}`,"sheet.replying":{one:`{names} is replying…`,other:`{names} are replying…`},"sheet.replyDue":`Reply by {due}`},{de:()=>y(()=>import(`./desk-de.js`),[],import.meta.url)})
,_s={commands:`Ctrl K`,keys:`?`,accept:`Alt A`,decline:`Alt N`,ready:`Alt R`,next:`Alt ↓`,previous:`Alt ↑`,nth:`Alt 1…9`,whisper:`Alt W`,transfer:`Alt T`,person:`Alt P`,finish:`Ctrl E`,part:`F6`,write:`Esc`,invite:`Alt I`,tag:`Alt G`,park:`Alt L`,sendAndPark:`Ctrl Enter`,sendAndComplete:`Ctrl Shift Enter`}
,ec=[`keys`,`nth`,`part`,`write`,`sendAndPark`,`sendAndComplete`]
,tc=new sn(`localStorage`,`holdfast.desk.`)
,nc=U(tc.get(`keys`)??{})
,Y=e=>nc.value[e]??_s[e]
;function rc(e,t){let n=Object.keys(_s)
;if(t&&n.some(n=>n!==e&&Y(n)===t))return!1;let{[e]:r,...i}=nc.value
;return nc.value=t&&t!==_s[e]?{...i,[e]:t}:i,tc.set(`keys`,nc.value),!0}
var ic={ArrowDown:`↓`,ArrowUp:`↑`,Escape:`Esc`," ":`Space`}
;function ac({key:e,code:t,altKey:n,ctrlKey:r,metaKey:i,shiftKey:a}){if(n&&r)return null;let o=/^[a-z0-9]$/i.test(e)?e:t.match(/^(?:Key|Digit)(.)$/)?.[1]??e
,s=ic[e]??(n?o:e)
,c=[(r||i)&&`Ctrl`,n&&`Alt`,a&&s.length>1&&`Shift`].filter(Boolean)
;return[...c,s.length===1&&c.length?s.toLocaleUpperCase(`en`):s].join(` `)}
function oc(e){let t=ac(e)
;if(!t)return null;let n=t.match(/^Alt ([1-9])$/)?.[1]
;if(n)return{name:`nth`,nth:Number(n)};let r=Object.keys(_s).find(e=>Y(e)===t)
;return r?{name:r}:null}
function sc({tier:e,eligible:t,idle_s:n,levels:r}){if(e===0)return J(`why.preferred`);let i=at(r)
;return[t>1?J(`why.first`,{count:t,idle:an(n)}):J(`why.only`),i&&J(`why.skills`,{skills:i}),e>1&&J(`why.expanded`,{tier:e})].filter(Boolean).join(` `)}
function cc({mode:e,from:t,nick:n,session:r},i){if(e)return J(`offer.${e}`,{name:t?j(h(t)):J(`offer.colleague`)});let a=N(n,r)
;return J(i,{name:i===`title.offer`?a:j(a)})}
function lc({offer:e,rings:t,onAccept:n,onDecline:r}){let{nick:i,service:a,queue:o,since:s,afterwards:c,agents:u=[],deadline:d,heard:f,mode:p,reasons:m,channel:g}=e
,_=e.note||e.summary||e.first
,v=Date.parse(d)
,y=Math.max(0,Math.ceil((v-H.value)/1e3))
,b=N(i,e.session)
,ee=[a&&w(a),K(o)].filter((e,t,n)=>e&&n.indexOf(e)===t)
,x=u.map(h).join(`, `)
,S=F(`span`,{class:`left`,children:[y,F(`span`,{class:`unseen`,children:[` `,J(`offer.left`)]})]})
,C=F(`div`,{class:`tide`,style:{"--t":(v-H.value)/Math.max(1,v-f)}})
;return t?F(`li`,{class:`offer rings ${p||m?`explained`:``}`,"data-reservation":e.reservation,children:[F(`div`,{class:`row`,children:[F(`div`,{class:`grow`,children:[F(`b`,{dir:`auto`,children:b}),F(`p`,{class:`row small-text soft`,children:[g?F(da,{channel:g}):F(l,{size:`small`}),F(`span`,{class:`cut`,children:ee.join(`, `)})]})]}),S]}),p&&F(`b`,{children:cc(e,`title.offer`)}),_&&F(`p`,{class:`first`,dir:`auto`,title:_,children:_}),c&&F(`p`,{class:`small-text`,children:J(`offer.afterwards`)}),!c&&!p&&(s||x)&&F(`p`,{class:`small-text soft`,children:[s&&J(`offer.waits`,{time:an(ri(s))}),` `,x&&J(`offer.before`,{names:j(x)})]}),m&&!p&&F(`p`,{class:`small-text soft why-me`,children:[F(`b`,{children:J(`why.title`)}),` `,sc(m)]}),F(`div`,{class:`row`,children:[F(I,{primary:!0,class:`grow`,onClick:n,children:[J(`offer.accept`),` `,F(`kbd`,{children:Y(`accept`)})]}),F(I,{onClick:r,children:J(`offer.decline`)})]}),C]}):F(`li`,{class:`offer brief`,"data-reservation":e.reservation,children:[F(`b`,{class:`cut grow`,dir:`auto`,title:[ee.join(`, `),_].filter(Boolean).join(`
`),children:p?`${J(`invite.${p}`)}: ${b}`:b}),F(da,{channel:g,bare:!0}),S,F(I,{small:!0,"aria-label":J(`offer.acceptWhom`,{name:b}),onClick:n,children:J(`offer.accept`)}),F(I,{bare:!0,small:!0,iconLabel:J(`offer.declineWhom`,{name:b}),icon:q,onClick:r}),C]})}
function uc(e,t,n){let r=e=>({consults:e,invitedAs:e.findLast(({agent:e})=>e===n)?.mode??null})
;switch(t.type){case`identified`:return{link:t};case`consult_requested`:return r([...e.consults,{consult:t.seq,mode:t.mode,target:t.target,agent:``}]);case`consult_offered`:case`consult_offer_ended`:return{};case`consult_accepted`:return r(e.consults.map(e=>e.consult===t.consult?{...e,agent:t.agent}:e));case`consult_ended`:return r(e.consults.filter(({consult:e})=>e!==t.consult));case`parked`:return{parked:t,overdue:null};case`unparked`:return{parked:null};case`inbox_changed`:return{inbox:t,...t.state===`open`&&{parked:null}};case`seen`:return t.agent===n&&t.through>=e.mention?{mention:0}:{};case`tags_changed`:return t.of===`contact`?{}:{tags:[...new Set([...e.tags,...t.added])].filter(e=>!t.removed.includes(e))};case`follow_up_resolved`:return{};case`reply_deadline_missed`:return{overdue:t.kind}}}
var dc={link:null,consults:[],invitedAs:null,parked:null,inbox:null,mention:0,wasMentioned:!1,tags:[],overdue:null,phase:`taking`,isClosed:!1,service:``,channel:``,queue:``,unit:``,thread:``,assigned:``,customer:0,nick:``,contact:{},data:{},email:null,identity:``,me:0,audience:`all`,here:new Map,since:null,last:null,read:0,disposition:``,closesAt:null,doneAt:``}
,X=({phase:e,audience:t,invitedAs:n})=>e===`open`&&t===`all`&&!n
,fc=e=>e.overdue!==null&&X(e)
,pc=({phase:e})=>e!==`done`&&e!==`reading`
;function mc(e,t){return e.inbox?{...e,phase:e.isClosed?`done`:`open`,audience:`all`,invitedAs:null}:t&&(e.phase===`taking`||e.phase===`done`)?{...e,phase:`reading`}:e}
function hc(e,t,n){switch(t.type){case`created`:{let{service:e,channel:n=``,contact:r={},data:i={},identity:a=``,unit:o=``,thread:s=``}=t
;return{...dc,service:e,channel:n,unit:o,thread:s,contact:r,data:i,identity:a,since:t.at}}case`joined`:return rl(e,t.party,n);case`left`:return il(e,t,n);case`away`:case`back`:return{...e,here:cl(e.here,t.party,{away:t.type===`away`})};case`message`:return al(e,t);case`notice`:return sl(e,t);case`attachment_pending`:return al(e,{...t,type:`message`,text:t.name??``});case`message_edited`:return _c(e,t.of,t.text,t.seq);case`message_deleted`:return _c(e,t.of,``);case`message_redacted`:return t.field?e:el(e,t);case`reaction`:return t.emoji?{...e,last:{seq:t.seq,text:t.emoji,at:t.at,by:t.by??0}}:e;case`data`:return{...e,data:ll(e.data,t.set,t.removed)};case`delivery_target_added`:return t.kind===`email`?{...e,email:{target:t.target,address:t.address??``}}:e;case`delivery_target_removed`:return t.target===e.email?.target?{...e,email:null}:e;case`note`:return t.mentions?.includes(n)?{...e,mention:t.seq,wasMentioned:!0}:e;case`transferred`:return e.inbox&&`step`in t.to?gc({...e,inbox:null,parked:null},t.at):e;case`idle_alert`:return{...e,closesAt:t.closes_at};case`queued`:return{...e,queue:t.queue};case`assigned`:return tl(e,t,n);case`disposition`:return{...e,disposition:t.code};case`closed`:{let t=e.phase===`open`?`wrap-up`:e.phase
;return{...e,isClosed:!0,phase:t,since:null,closesAt:null,parked:null,overdue:null}}case`concluded`:{let r=t.agent===e.assigned?{...e,assigned:``}:e
;return t.agent===n?gc(r,t.at):r}case`stopped`:return gc(e,t.at);case`identified`:case`consult_requested`:case`consult_offered`:case`consult_offer_ended`:case`consult_accepted`:case`consult_ended`:case`parked`:case`unparked`:case`inbox_changed`:case`seen`:case`tags_changed`:case`follow_up_resolved`:case`reply_deadline_missed`:return nl(e,t,n);default:return t.type,e}}
var gc=(e,t)=>e.phase===`done`?e:{...e,phase:`done`,since:null,closesAt:null,doneAt:t}
,_c=(e,t,n,r)=>e.last&&e.last.seq===t?{...e,last:{...e.last,text:n,...r&&{edit:r}}}:e
;function el(e,{of:t,ranges:n}){let{last:r}=e
,i=r&&(r.edit??r.seq)===t
;return{...e,last:i?{...r,text:lr(r.text,n)}:r}}
function tl(e,t,n){let r={...e,assigned:t.agent}
;return t.agent===n?{...r,phase:e.isClosed?`wrap-up`:`open`}:r}
function nl(e,t,n){let r={...e,...uc(e,t,n)}
;return t.type===`parked`?{...r,since:null,closesAt:null}:!e.invitedAs&&r.invitedAs===`consult`?{...r,since:t.at}:e.invitedAs&&!r.invitedAs&&e.assigned!==n?gc(r,t.at):r}
function rl(e,t,n){let r=new Map(e.here).set(t.party,t)
;return t.role===`customer`?{...e,here:r,customer:t.party,nick:t.nick??``}:t.agent===n?{...e,here:r,phase:`open`,me:t.party,audience:t.audience??`all`}:{...e,here:r}}
function il(e,{party:t,reason:n,at:r},i){let a=new Map(e.here)
;a.delete(t);
let o={...e,here:a}
;return e.audience!==`all`&&(e.invitedAs===`conference`||e.assigned===i)?o:t===e.me&&n!==`closed`&&e.phase===`open`?gc(o,r):o}
function al(e,t){let n=ol(e,t)
;if(e.invitedAs!==`consult`)return n;if(t.audience!==`staff`)return{...n,since:e.since};let{seq:r,by:i=0,text:a,at:o}=t
;return{...n,last:{seq:r,text:a,at:o,by:i},since:i===e.me?null:e.since??o}}
function ol(e,{seq:t,by:n=0,text:r,at:i,audience:a,external:o,new_text:s}){if(a!==void 0&&a!==`all`)return e;let c=e.here.get(n)
,l={...e,closesAt:null,last:{seq:t,text:r,at:i,by:n,...s&&{new_text:s}}}
;return n===e.customer&&n?{...l,since:e.since??i}:o||c?.role===`agent`||c?.role===`supervisor`?{...l,since:null,overdue:null}:e}
function sl(e,t){let{by:n=0}=t
;if(t.kind===`read`)return n===e.me&&n?{...e,read:Math.max(e.read,t.read)}:e;if(t.kind===`file`&&t.attachment)return e.last?.text?e:_c(e,t.attachment,t.name);if(t.kind===`file`)return al(e,{...t,type:`message`,text:t.name});if(t.kind!==`nick`)return ns(t)?{...e,closesAt:null}:e;let{nick:r}=t
,i=cl(e.here,n,{nick:r})
;return{...e,here:i,nick:n===e.customer?r:e.nick}}
function cl(e,t,n){let r=e.get(t)
;return r?new Map(e).set(t,{...r,...n}):e}
function ll(e,t={},n=[]){let r={...e,...t}
;for(let e
 of n)delete r[e];
return r}
var ul=U(document.hasFocus())
,dl=()=>{ul.value=document.hasFocus()
}
;for(let e
 of[`focus`,`blur`])window.addEventListener(e,dl);
document.addEventListener(`visibilitychange`,dl);
var fl=null
;addEventListener(`focusin`,({target:e})=>{e.closest?.(`dialog`)||(fl=e)
});
var pl=3
,ml=120
,hl=[[659,0],[880,.16]]
,gl=U(!1)
,Z=null
;function _l(){if(!(Z??=typeof AudioContext>`u`?null:new AudioContext)||Z.state===`running`)return;let{state:e}=Z
;Z.resume().then(()=>{gl.value=!1
}),gl.value=e===`suspended`&&!navigator.userActivation?.hasBeenActive
}
function eu(e,t,n){if(!Z)return null;let r=Z.createOscillator()
,i=Z.createGain()
;return r.frequency.value=t,i.gain.setValueAtTime(0,e),i.gain.linearRampToValueAtTime(n,e+.02),i.gain.exponentialRampToValueAtTime(.001,e+.5),r.connect(i).connect(Z.destination),r.start(e),r.stop(e+.5),r}
function tu(e,t){_l();
let n=Z?.currentTime??0
,r=[]
;for(let i=0
;i<Math.min(Math.max(e,1),ml);i+=pl)for(let[e,a]
of hl)r.push(eu(n+i+a,e,t));
return()=>{for(let e
 of r)e?.stop()
}}
function nu(e){_l(),eu(Z?.currentTime??0,587,e/2)
}
function ru(e,t,n){if(typeof Notification>`u`||Notification.permission!==`granted`)return null;try{let r=new Notification(e,t)
;return r.onclick=()=>{window.focus(),n?.()
},r}catch{return null}}
function iu(e){return[...e.held.value.filter(({unread:t,session:n})=>t.value>0&&e.isActive(n)).map(({session:t,name:n,unread:r})=>({session:t,name:n,count:r.value,open:()=>e.choose(t)})),...e.lists.unread.value.map(t=>({session:t.session,name:N(t.nick,t.session),count:1,open:()=>e.choose(t.session)}))]}
function au(e,t){let n=new Map
,r=r=>{for(let[e,{note:t}]
of n)r.some(t=>t.session===e)||(t?.close(),n.delete(e));
let i=e.isSettled&&t.isFirst&&!t.isLookedAt
;for(let{session:e,name:t,count:a,open:o}
of r){let r=n.get(e)
,s=i&&a>(r?.count??0)?ru(J(`notify.reply`,{name:j(t)}),{tag:e},o):r?.note
;n.set(e,{count:a,note:s})
}}
,i=A(()=>{let t=iu(e)
;ot(()=>r(t))
})
;return()=>{i(),r([])
}}
var ou=(e,t,n=``)=>`data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${di}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${n}</svg>`)}`
,su={calm:ou(`#0b5f74`,`#fff`),unread:ou(`#0b5f74`,`#fff`,`<circle cx="19" cy="5" r="5" fill="#f3b766"/>`),rings:ou(`#d23a2b`,`#fff`)}
;function cu(e,t){document.title!==t&&(document.title=t);
let n=document.querySelector(`link[rel="icon"]`)
;n&&n.href!==su[e]&&(n.href=su[e])
}
var lu=class{constructor(e){this.isFirst=!navigator.locks,this.id=_n(),this.looked=new Set,this.ended=new AbortController;
let t=`holdfast.desk.${e}`
,{signal:n}=this.ended
;this.channel=typeof BroadcastChannel>`u`?null:new BroadcastChannel(t),this.channel&&(this.channel.onmessage=({data:e})=>this.hear(e));
for(let e
 of[`focus`,`blur`])window.addEventListener(e,()=>this.tell(),{signal:n});
window.addEventListener(`pagehide`,()=>this.tell({looked:!1}),{signal:n}),this.tell({asks:!0}),navigator.locks?.request(t,{signal:n},()=>(this.isFirst=!0,new Promise(e=>n.addEventListener(`abort`,()=>e())))).catch(()=>{})
}
get isLookedAt(){return document.hasFocus()||this.looked.size>0}
stop(){this.tell({looked:!1}),this.ended.abort(),this.channel?.close()
}
tell(e={}){this.channel?.postMessage({tab:this.id,looked:document.hasFocus(),...e})
}
hear({tab:e,looked:t,asks:n}){t?this.looked.add(e):this.looked.delete(e),n&&this.tell()
}
}
,uu=1e4
,du=new sn(`localStorage`,`holdfast.desk.`)
,fu={off:0,low:.06,full:.25}
,pu=U(du.get(`loudness`)??`full`)
;function mu(){typeof Notification<`u`&&Notification.permission==="default"&&Notification.requestPermission()
}
function hu(e){let t=new lu(e.agent)
,n=new Map
,r=new AbortController
;for(let e
 of[`pointerdown`,`keydown`])window.addEventListener(e,_l,{signal:r.signal});
let i=n=>{let r=(Date.parse(n.deadline)-e.time())/1e3
,i=t.isFirst?tu(r,fu[pu.peek()]):()=>{}
,a=t.isFirst&&!t.isLookedAt?ru(cc(n,`notify.offer`),{body:n.service??n.queue,tag:n.reservation}):null
;return()=>{i(),a?.close()
}}
,a=A(()=>{let t=e.offers.value
;for(let e
 of t)n.has(e.reservation)||n.set(e.reservation,i(e));
for(let[e,r]
of n)t.some(t=>t.reservation===e)||(r(),n.delete(e))
})
,o=S(()=>e.held.value.filter(t=>!ul.value||t!==e.current.value).reduce((e,t)=>e+t.unread.value,e.lists.unread.value.length))
,s=o.peek()
,c=0
,l=A(()=>{let n=o.value
;n>s&&e.isSettled&&t.isFirst&&Date.now()-c>uu&&(c=Date.now(),nu(fu[pu.peek()])),s=n
})
,u=au(e,t)
,d=S(()=>e.held.value.filter(({facts:e})=>fc(e.value)).length)
,f=d.peek()
,p=A(()=>{d.value>f&&e.isSettled&&t.isFirst&&nu(fu[pu.peek()]),f=d.value
})
,m=A(()=>{let[t]=e.offers.value
;if(t)return cu(`rings`,cc(t,`title.offer`));let n=o.value
;cu(n?`unread`:`calm`,n?J(`title.unread`,{count:n}):J(`title.calm`))
})
;return()=>{for(let e
 of[a,l,u,p,m,...n.values()])e();
r.abort(),t.stop()
}}
var Q=ne({views:`Views`,"view.mine":`Mine`,"view.follow_up":`Follow-up`,"view.all":`All`,"empty.mine":`Nothing is assigned to you. New work is under Team.`,"empty.follow_up":`No conversations need a follow-up.`,partial:`This list may be incomplete at the moment.`,"status.waiting":`Waiting`,"status.active":`Active`,"status.wrap_up":`Wrap-up`,"status.unassigned":`Unassigned`,"status.parked":`Snoozed`,"status.follow_up":`Needs follow-up`,"status.closed":`Completed`,select:`Select {name}`,"select.all":`Select all`,selected:`{count} selected`,actions:`Actions for the selection`,take:`Take`,assign:`Assign`,tag:`Tag`,close:`Complete`,"assign.title":{one:`Assign {count} conversation`,other:`Assign {count} conversations`},"assign.hint":`Snoozed conversations move to this agent and stay snoozed.`,"assign.how":`Handover`,"assign.offer":`Offer now, then to colleagues`,"assign.keep":{one:`Keep for them for {count} hour`,other:`Keep for them for {count} hours`},"assign.kept":`They return to the queue after that time, or when the customer writes. Reply deadlines stop. Live chats cannot wait, and are offered now.`,"tag.title":{one:`Tag {count} conversation`,other:`Tag {count} conversations`},"tag.name":`Tag`,"close.title":{one:`Complete {count} conversation`,other:`Complete {count} conversations`},"close.hint":`Open chats end for the customer too, and unanswered ones move to Needs follow-up. Selected follow-ups are dismissed. This cannot be undone.`,"close.none":`None`,results:`Results`,"results.running":`Working on {number} of {total}…`,"results.done":`{done} of {total} succeeded`,"results.hide":`Hide results`,"done.taken":`Taken`,"done.transferred":`Transferred to {name}`,"done.offered":`Queued for {name}, or else the next available agent`,"done.moved":`Kept for {name}`,"done.tagged":`Tagged {name}`,"done.closed":`Completed`,"done.dismissed":`Follow-up dismissed`,"done.left":`Still open, because a colleague is in it`,"failed.notYours":`Take this conversation first.`,"failed.taken":`{name} has taken this conversation in the meantime.`,"failed.woken":`This conversation is no longer snoozed.`,"failed.ended":`This conversation has already ended.`,"failed.target":`This queue or agent cannot serve the conversation.`,unreadable:`Take this conversation to read it.`,takeOver:`Take over`,reopen:`Reopen`,loading:`Loading…`,pages:`List pages`,page:`Page {number}`,"page.empty":`This page has no entries.`,previous:`Previous`,next:`Next`,"contacts.search":`Search`,"contacts.example":`Name, email, phone or customer number`,"contacts.count":{one:`{count} contact`,other:`{count} contacts`},"contacts.paged":`This list is unsorted, because there are too many contacts. Search to find a person.`,"contacts.first":`The first {count} matches. Type more to narrow them.`,"contacts.none":`No contacts match.`,"contacts.empty":`No contacts yet. Customers appear here when they identify themselves, or when an admin imports them.`,"contacts.type":`Type the start of a name, or an email address, phone number or customer number.`,"view.team":`Team`,"view.open":`Open`,"view.snoozed":`Snoozed`,"view.go":`Go to {name}`,"empty.team":`Nobody is waiting for the team.`,"empty.open":`No conversations are open.`,"empty.snoozed":`No conversations are snoozed.`,"empty.filtered":`Nothing in this list matches.`,omitted:`Live chats not shown: {count}.`,"group.queued":`In the queue`,"group.live":`Live chats`,"group.mentions":`Mentions`,"group.waiting":`Needs reply`,"group.answered":`Replied`,"group.snoozed":`Snoozed`,"group.follow_up":`Needs follow-up`,"status.open":`Open`,"status.late":`Waiting over {time}`,"status.overdue":`Overdue`,mentioned:`Mentioned`,unread:`Unread`,more:`Show more`,search:`Search this list`,"search.all":`Search all conversations`,filter:`Filter`,"filter.state":`Status`,"filter.queue":`Queue`,"filter.service":`Service`,"filter.channel":`Channel`,"filter.agent":`Agent`,"filter.unit":`Unit`,"filter.web":`Web chat`,"filter.any":`Any`,"filter.remove":`Remove filter: {label}`,"select.none":`Clear selection`,spam:`Spam`,"done.assigned":`Assigned to {name}`,"done.spam":`Marked as spam`,conversation:`Conversation`,gone:`This conversation does not exist, or you do not have access to it.`,erased:`This conversation was erased. Its messages and files no longer exist.`},{de:()=>y(()=>import(`./inbox-de.js`),[],import.meta.url)})
;function gu(e,{consult:t,mode:n,agent:r}){let i=e.facts.value.consults.some(e=>!e.agent&&`agent`in e.target&&e.target.agent===r)
,a=(e,t)=>({name:e,label:J(`colleague.${e}Whom`,{name:h(r)}),run:t})
;return[...n===`consult`&&!i?[a(`conference`,()=>e.request({op:`consult`,agent:r,mode:`conference`}))]:[],a(`transfer`,()=>e.request({op:`transfer`,agent:r})),a(`remove`,()=>e.request({op:`end_consult`,consult:t}))]}
function _u({one:e,consult:t}){let n=[`consult`,`transfer`,`end_consult`].some(t=>e.isPending(t))
;return F(`div`,{class:`colleague-actions`,role:`group`,"aria-label":h(t.agent),children:gu(e,t).map(({name:e,label:t,run:r})=>F(I,{small:!0,title:t,disabled:n,onClick:r,children:J(`colleague.${e}`)},e))})}
function ed({one:e,consult:{consult:t,mode:n,target:r}}){let i=fs(r)
;return F(`li`,{children:[F(pi,{icon:_e}),F(`span`,{class:`grow cut`,children:i}),F(`span`,{class:`small-text soft`,children:J(`people.invited.${n}`)}),X(e.facts.value)&&F(I,{bare:!0,small:!0,"aria-label":J(`colleague.cancelWhom`,{name:i}),onClick:()=>e.request({op:`end_consult`,consult:t}),children:J(`notes.later`)})]})}
var td=[`mine`,`team`,`open`,`snoozed`,`follow_up`,`all`]
,$=S(()=>[...td,`contacts`].find(e=>e===G.value.view)??`mine`)
,nd=()=>matchMedia(`(max-width: 720px)`).matches
;function rd(e){let t=Object.keys(G.peek()).filter(e=>e!==`open`||nd())
;return{...Object.fromEntries(t.map(e=>[e,``])),view:e}}
var id={waiting:`team`,parked:`snoozed`}
;function ad(){let[e,t=``,n]=location.hash.slice(1).split(`/`)
;e===`contacts`&&c(rd(e)),e===`inbox`&&c({...rd(id[t]??t),...n&&{open:n}})
}
ad(),addEventListener(`hashchange`,ad);
var od={mine:er,team:li,open:ce,snoozed:_e,follow_up:nn,all:oi}
,sd=({queue:t})=>e.value||!!M.value?.queues.some(e=>e.pull&&e.queue===t)
,cd=e=>e.board.value?.waiting.filter(t=>sd(t)&&!e.isActive(t.session))??[]
;function ld(e){let{queues:t=[],unattended:n=0,follow_ups:r=0}=e.board.value??{}
,{waiting:i,answered:a,filing:o}=e.order.value
,s=e.lists.assigned.value.filter(({status:e,unread:t,mentioned:n})=>e!==`parked`||t||n)
;return{mine:i.length+a.length+o.length+s.length,team:t.filter(sd).reduce((e,t)=>e+t.waiting,n),follow_up:r}}
function ud({desk:t}){let n=ld(t)
,r=t.lists.unread.value.length>0||t.order.value.waiting.length>0
,i=e.value||!!t.board.value?.unattended||me()
;return F(`nav`,{class:`inbox-views`,"aria-label":Q(`views`),children:td.filter(e=>e!==`open`||i).map(e=>{let t=od[e]
;return F(`a`,{...nt(rd(e)),"aria-current":e===$.value?`true`:void 0,children:[F(t,{}),F(`span`,{class:`cut`,children:Q(`view.${e}`)}),!!n[e]&&F(`span`,{class:e===`mine`&&r?`count`:`number`,children:n[e]})]},e)})})}
function dd(e,t=``){let n=(e?.agents??[]).filter(({agent:e})=>e!==t)
,r=(e?.queues??[]).map(({queue:e})=>_d(e,n))
;return n.sort((e,t)=>Number(pd(e))-Number(pd(t))),[...r.map(e=>({...e,status:`${e.hint} · ${e.status}`})),...n.map(hd)]}
var fd=({state:e,load:t,capacity:n})=>e===`ready`?t<n:e!==`not_ready`&&e!==`signed_out`
,pd=({state:e})=>e===`signed_out`
;function md(e,{unit:t,here:n},r){let i=[...n.values()].filter(({audience:e})=>e===`all`).map(({agent:e})=>e)
,a=(e?.agents??[]).filter(({agent:e,units:n})=>n.includes(t)&&![r,...i].includes(e))
,o=(e?.queues??[]).filter(e=>e.unit===t)
;return[...a.filter(e=>!pd(e)).map(hd),...o.map(({queue:e})=>_d(e,a)),...a.filter(pd).map(hd)]}
function hd(e){let{agent:t,nick:n,skills:r,queues:i}=e
;return{value:`agent ${t}`,label:en(e),hint:[at(r),i.map(K).join(`, `)].filter(Boolean).join(` · `),target:{agent:t},status:gd(e),disabled:pd(e),warning:fd(e)?``:J(`transfer.agentAway`,{name:j(n||t)})}}
function gd({state:e,load:t,capacity:n}){return e===`signed_out`?J(`invite.signedOut`):e!==`ready`&&e!==`not_ready`?``:`${J(e===`ready`?`own.ready`:`own.notReady`)} · ${J(`invite.load`,{load:t,capacity:n})}`}
function _d(e,t){let n=D.value?f.value?.[e]:void 0
,r=n??t.some(t=>t.queues.includes(e)&&fd(t))
,i=n??t.filter(({state:t,queues:n})=>t===`ready`&&n.includes(e)).length
;return{value:`queue ${e}`,label:K(e),hint:J(`transfer.queue`),target:{queue:e},status:J(`invite.available`,{count:i}),disabled:!1,warning:r?``:J(`transfer.queueAway`)}}
function ef(e){return e.code===`not_signed_in`?J(`invite.notSignedIn`):e.code===`at_capacity`?J(`invite.atCapacity`):ur(e)}
var tf=z(async()=>(await y(async()=>{let{InviteDialog:e}=await import(`./collaboration-InviteDialog.js`)
;return{InviteDialog:e}},__vite__mapDeps([0,1,2]),import.meta.url)).InviteDialog)
,nf=z(async()=>(await y(async()=>{let{Articles:e}=await import(`./assist-assist.js`)
;return{Articles:e}},__vite__mapDeps([3,1,2,4,5,6,7,8]),import.meta.url)).Articles)
,rf=z(async()=>(await y(async()=>{let{AssistBar:e}=await import(`./assist-assist.js`)
;return{AssistBar:e}},__vite__mapDeps([3,1,2,4,5,6,7,8]),import.meta.url)).AssistBar)
,af=z(async()=>(await y(async()=>{let{Summary:e}=await import(`./assist-assist.js`)
;return{Summary:e}},__vite__mapDeps([3,1,2,4,5,6,7,8]),import.meta.url)).Summary)
,of=z(async()=>(await y(async()=>{let{Translation:e}=await import(`./assist-assist.js`)
;return{Translation:e}},__vite__mapDeps([3,1,2,4,5,6,7,8]),import.meta.url)).Translation)
,sf=z(async()=>(await y(async()=>{let{KeyList:e}=await import(`./commands-KeyList.js`)
;return{KeyList:e}},__vite__mapDeps([9,1,2,10]),import.meta.url)).KeyList)
,cf=z(async()=>(await y(async()=>{let{Palette:e}=await import(`./commands-Palette.js`)
;return{Palette:e}},__vite__mapDeps([11,1,2,12,5,6,13,4,7,14,10]),import.meta.url)).Palette)
,lf=z(async()=>(await y(async()=>{let{ParkDialog:e}=await import(`./parking-ParkDialog.js`)
;return{ParkDialog:e}},__vite__mapDeps([15,1,2]),import.meta.url)).ParkDialog)
,uf=z(async()=>(await y(async()=>{let{BulkBar:e}=await import(`./inbox-BulkActions.js`)
;return{BulkBar:e}},__vite__mapDeps([16,1,2,17]),import.meta.url)).BulkBar)
,df=z(async()=>(await y(async()=>{let{Reply:e}=await import(`./followUps-Reply.js`)
;return{Reply:e}},__vite__mapDeps([18,1,2,4,5,6,7,19]),import.meta.url)).Reply)
,ff=z(async()=>(await y(async()=>{let{Routing:e}=await import(`./routing-Routing.js`)
;return{Routing:e}},__vite__mapDeps([20,21,1,2,22]),import.meta.url)).Routing)
,pf=z(async()=>(await y(async()=>{let{Finder:e}=await import(`./search-search.js`)
;return{Finder:e}},__vite__mapDeps([23,1,2,4,5,6,7,12,13,14,24]),import.meta.url)).Finder)
,mf=z(async()=>(await y(async()=>{let{ItemSheet:e}=await import(`./search-search.js`)
;return{ItemSheet:e}},__vite__mapDeps([23,1,2,4,5,6,7,12,13,14,24]),import.meta.url)).ItemSheet)
,hf=z(async()=>(await y(async()=>{let{Matches:e}=await import(`./search-search.js`)
;return{Matches:e}},__vite__mapDeps([23,1,2,4,5,6,7,12,13,14,24]),import.meta.url)).Matches)
,gf=z(async()=>(await y(async()=>{let{RecordDetails:e}=await import(`./search-search.js`)
;return{RecordDetails:e}},__vite__mapDeps([23,1,2,4,5,6,7,12,13,14,24]),import.meta.url)).RecordDetails)
,_f=z(async()=>(await y(async()=>{let{Directory:e}=await import(`./inbox-Directory.js`)
;return{Directory:e}},__vite__mapDeps([25,1,2,12,5,6,13,4,7,14,17]),import.meta.url)).Directory)
,ep=z(async()=>(await y(async()=>{let{Earlier:e}=await import(`./side-Earlier.js`)
;return{Earlier:e}},__vite__mapDeps([26,1,2]),import.meta.url)).Earlier)
,tp=5
;async function np(e,t,n){let r=[]
,i=``
;for(let t=0
;t<tp&&(t===0||i);t+=1){let t=await O(`GET /v1/threads/{thread}`,{path:{thread:e},query:{through:n,cursor:i}})
;r.push(...t.records),i=t.cursor??``
}let a=r.findIndex(e=>e.session===t)
;return(a<0?r:r.slice(0,a)).reverse()}
function rp({one:e,thread:t}){let{data:n}=mr(()=>np(t,e.session,e.through),e.session)
;return n.value?.length?F(`nav`,{class:`thread row`,"aria-label":J(`thread.title`),children:[F(`span`,{class:`small-text soft`,children:J(`thread.title`)}),n.value.map(t=>F(I,{bare:!0,small:!0,"aria-current":e.past.value?.session===t.session?`true`:void 0,onClick:()=>e.past.value=t,children:[or(t.started),` `,r(t.started)]},t.session))]}):null}
var ip={session:``,nick:``,status:`active`,at:``,service:``,queue:null,channel:null,agent:null,workbin:null,tags:[],overdue:!1,readable:!0,unread:!1,mentioned:!1,undelivered:!1}
,ap=({status:e})=>e===`active`||e===`wrap_up`
;function op({mentioned:e,inbox:t,agent:n,unread:r},i){return!!(e||(t?t.unread&&(n??i)===i:r))}
var sp=({status:e,at:t,inbox:n})=>e===`waiting`?t:n?.waiting_since??null
;function cp({waiting:e,open:t}){let n=t.filter(({state:e,agent:t})=>e===`online`||t).map(e=>({...e,status:e.state===`online`?e.agent?`active`:`unassigned`:`wrap_up`}))
;return[...e.map(e=>({...e,status:`waiting`})),...n].map(e=>({...ip,...e,nick:e.nick??``,at:e.since,overdue:!!e.overdue}))}
function lp(e){let{session:t,service:n,queue:r,channel:i=null,tags:a=[],started:o}=e
,s=e.ended?e.state===`closed`?`closed`:`wrap_up`:e.parked?`parked`:`open`
,c=e.inbox?e.inbox.assignee:e.last_agent??e.agents.at(-1)??null
;return{...ip,session:t,service:n,queue:r,channel:i,tags:a,at:o,status:s,agent:c,nick:e.contact.name??``}}
var up=[`state`,`queue`,`service`,`channel`,`agent`,`unit`]
,dp=e=>[...up,`text`].some(t=>e[t])
;function fp(e,n){let{nick:r,subject:i,preview:a,queue:o,service:s,tags:c}=e
,l=e.agent??e.workbin?.match(/^agent:(.*)/)?.[1]
,u=n.state===`late`&&e.status===`waiting`&&ci(e.at).heat===`hot`
,d=n.state===`overdue`&&e.overdue
,f={state:u||d?n.state:e.status,queue:o,service:s,agent:l,channel:e.channel??`web`,unit:L(s)?.unit}
,p=[r,i,a?.text,o&&K(o),l&&h(l),...c.map(x)]
,m=t(n.text??``).split(/\s+/)
;return up.every(e=>!n[e]||n[e]===f[e])&&m.every(e=>t(p.join(` `)).includes(e))}
var pp=[`queued`,`live`,`mentions`,`waiting`,`answered`,`snoozed`,`follow_up`]
;function mp(e,t){return t&&e.mentioned?`mentions`:e.status===`open`?sp(e)?`waiting`:`answered`:e.status===`parked`?t&&e.unread?`waiting`:`snoozed`:e.status===`follow_up`?`follow_up`:e.status===`waiting`?`queued`:`live`}
function hp(e,t){let n=e=>Date.parse(sp(e)??``)||0
,r=[...new Map(e.map(e=>[e.session,e])).values()].sort((e,t)=>n(e)-n(t))
;return pp.map(e=>[e,r.filter(n=>mp(n,t)===e)]).filter(([,e])=>e.length>0)}
var gp=3e5
;function _p({desk:e,session:t,name:n,channel:r,class:i,badges:a,wait:o,time:s,children:c}){let l=e.chosen.value===t
;return F(`li`,{class:`listed`,children:[F(`a`,{class:`line ${i} ${l?`here`:``}`,"aria-current":l?`true`:void 0,"data-session":t,...nt({open:t},()=>e.choose(t)),children:[F(aa,{channel:r??void 0}),F(`span`,{class:`name`,children:[F(`b`,{class:`cut`,dir:`auto`,children:n}),a]}),o?F(em,{...o}):F(`span`,{class:`time`,children:s}),c]}),F(`label`,{class:`select`,children:F(`input`,{type:`checkbox`,"aria-label":Q(`select`,{name:n}),checked:e.bulk.selected.value.includes(t),onChange:({currentTarget:n})=>e.bulk.select([t],n.checked)})})]})}
function em({since:e,due:t,isOverdue:n}){let r=Date.parse(e)
,i=n?1:(H.value-r)/(t?Date.parse(t)-r:gp)
,a=i>=1?`hot`:i>=2/3?`warm`:``
;return F(B,{children:[F(`span`,{class:`time wait ${a}`,children:an(ri(e))}),F(`span`,{class:`tide ${a}`,style:{"--t":i.toFixed(2)}})]})}
var tm=({agent:e,workbin:t})=>e?h(e):t?ae(t):``
;function nm({session:t,readable:n,status:r,preview:i}){let a=R(null)
,o=n&&!i&&(r!==`follow_up`||e.value||me())
;return W(()=>{let e=o
;return so(t,()=>e).then(t=>{e&&(a.value=t),e&&t?.isSample&&(eo.value=!0)
}),()=>{e=!1
}},[t,o,r===`unassigned`,ro.value]),a.value}
function rm({desk:e,entry:t,found:n}){let{session:r,status:i,queue:a,channel:o,preview:s,overdue:c}=t
,l=nm(t)
,u=t.subject||l?.subject
,d=sp(t)
,f=op(t,e.agent)
,p=e.chosen.value!==r&&e.store.get(`session.${r}.draft.all`)
,m=[a?K(a):w(t.service),...t.tags.map(x)]
,h=n?.result||(n||i===`wrap_up`)&&Q(`status.${i}`)
;return F(_p,{desk:e,session:r,name:N(_(t.nick)||_(l?.nick)||n?.alias,r),channel:o,class:`${f?`unread`:``} ${n?`hit`:``}`,wait:d?{since:d,due:t.inbox?.reply_by,isOverdue:c}:null,time:F(`time`,{dateTime:t.at,children:n?.time??rt(t.at)}),badges:F(B,{children:[t.mentioned?F(`span`,{class:`count mention`,children:Q(`mentioned`)}):f&&F(`span`,{class:`dot on`,children:F(`span`,{class:`unseen`,children:Q(`unread`)})}),t.undelivered&&F(`span`,{class:`overdue`,children:J(`followUp.undelivered`)}),c&&F(`span`,{class:`overdue`,children:J(`line.overdue`)})]}),children:[u&&F(`span`,{class:`last subject cut`,dir:`auto`,children:u}),n?.snippets||t.readable&&F(`span`,{class:`last opening cut`,dir:`auto`,children:[p?F(`b`,{class:`draft`,children:[J(`line.draft`),` `]}):s?.from_customer===!1&&F(nn,{size:`small`}),p||(s??l)?.text]}),F(`span`,{class:`details`,children:[F(da,{channel:o??void 0,bare:!0}),F(`span`,{class:`cut grow`,children:m.filter(Boolean).join(` · `)}),F(`span`,{class:`cut end`,children:[h,($.value!==`mine`||t.agent!==e.agent)&&tm(t)].filter(Boolean).join(` · `)})]})]})}
var im=`finish`
,am=`finish-menu`
;function om({one:e}){return F(`span`,{class:`own complete`,children:[F(I,{small:!0,icon:b,"aria-label":J(`finish.go`),disabled:e.isPending(`conclude`),onClick:sm,children:F(`span`,{class:`word`,children:J(`finish.go`)})}),F(E,{id:am,label:J(`finish.long`),icon:T,form:!0,children:F(cm,{one:e})})]})}
var sm=()=>document.querySelector(`#${im}`)?.requestSubmit()
;function cm({one:e}){let{service:t,disposition:n,phase:r}=e.facts.value
,a=R(``)
,s=function(e){return(M.value?.services.find(t=>t.service===e)?.dispositions??[]).map(e=>({value:e,label:o(e)}))}(t)
,c=e.draft(`result`)
,l=e.draft(`finish`)
,u=e.isPending(`conclude`)
,d=t=>{let n=String(new FormData(t).get(`disposition`)??``).trim()
,r=de(s,n)
;if(t.closest(`[popover]`)?.togglePopover(!!n&&s.length>0&&!r),n&&s.length&&!r){let e=s.map(({label:e})=>j(e)).slice(0,8)
;a.value=J(`finish.unknown`,{name:j(n),names:e.join(`, `)});
return}let i=r?.value??n
,o=String(new FormData(t).get(`note`)??``).trim()
;e.complete({...i?{disposition:i}:{},...o?{note:o}:{}})
}
;return F(`form`,{id:im,class:`conclude`,hidden:r===`done`,onSubmit:e=>{e.preventDefault(),r!==`done`&&d(e.currentTarget)
},children:[F(m,{name:`disposition`,label:J(`finish.result`),choices:s,text:c.value,hint:n&&o(n),onText:e=>{c.value=e,a.value=``
},trouble:a.value}),F(g,{label:J(`finish.note`),name:`note`,lines:2,value:l.value,onInput:({currentTarget:e})=>l.value=e.value}),e.hasModel&&F(af,{session:e.session,note:l,isAutomatic:r===`wrap-up`}),F(I,{type:`submit`,primary:!0,icon:b,disabled:u,children:[u?he(`talk.sending`):J(`finish.go`),` `,F(`kbd`,{children:Y(`finish`)})]}),L(t)?.inbox&&F(`div`,{class:`row`,children:[F(I,{bare:!0,small:!0,disabled:u,popovertarget:`finish-menu`,onClick:()=>e.complete({dismiss:!0}),children:J(`finish.noReply`)}),F(I,{bare:!0,small:!0,icon:i,disabled:u,popovertarget:`finish-menu`,onClick:()=>e.complete({spam:!0}),children:J(`finish.spam`)})]})]})}
function lm({desk:e,one:t}){let{phase:n,isClosed:r,audience:i,invitedAs:a,service:o}=t.facts.value
;return n===`taking`?F(`p`,{class:`done`,children:J(`done.taking`,{name:j(t.name)})}):n===`wrap-up`&&i===`all`&&!a?F(`div`,{class:`done wrap-up`,children:[F(`p`,{children:J(`done.file`)}),F(cm,{one:t})]}):r?F(um,{desk:e,one:t}):o?F(dm,{desk:e,one:t}):null}
function um({desk:e,one:t}){let n={session:t.session}
,{disposition:r,phase:i}=t.facts.value
,{error:a,run:c}=mn()
,l=R(null)
,u=s(()=>e.board.value?.follow_ups).value
,d=i===`reading`||$.value===`follow_up`
,{data:f,problem:p}=mr(async()=>d?O(`GET /v1/follow-ups/{session}`,{path:n}):null,`${d}`,u)
;if(f.value)return F(df,{desk:e,...n,title:J(`followUp.${f.value.entry.reason}`),reach:p.value?void 0:f.value.reach,problem:p.value?.details,onClose:()=>e.choose(null)});if(l.value)return F(df,{desk:e,...n,reach:l.value,isReopening:!0,onClose:()=>l.value=null});let m=async()=>l.value=await O(`GET /v1/records/{session}/reach`,{path:n})
;return F(fm,{desk:e,one:t,text:r?J(`done.as`,{result:j(o(r))}):J(`done.done`),children:[!e.only&&F(I,{onClick:()=>void c(m),children:Q(`reopen`)}),F(ui,{text:a.value})]})}
function dm({desk:t,one:n}){let{session:r}=n
,{parked:i,assigned:a,queue:o,phase:s}=n.facts.value
,c=mr(()=>O(`GET /v1/inbox/{session}`,{path:{session:r}}),r,`${i?.seq} ${a} ${o}`).data.value
,l=c&&[Q(`status.${c.status}`),tm(c)].filter(Boolean).join(` · `)
,u=!!i||c?.status===`parked`
,d=e.value&&!t.only&&(s===`reading`||$.value!==`mine`)
,f=v()&&(u||d||c?.status===`waiting`&&sd(c))
,p=ai(`inbox`,`watch`,t.isServing)
;return F(fm,{desk:t,one:n,text:i?J(`done.parked`,{due:rt(i.due)}):l??``,children:[d&&F(B,{children:[F(I,{bare:!0,title:J(`done.whyLong`),onClick:()=>n.dialog.value=`routing`,children:J(`done.why`)}),F(`a`,{class:`button`,...p,href:`${p.href}?monitor=${r}`,children:J(`done.coach`)})]}),f&&F(I,{primary:s===`reading`,disabled:t.pulling.value.has(r),onClick:()=>void t.pull(r,a),children:u?J(`workbin.resume`):Q(a?`takeOver`:`take`)})]})}
function fm({desk:e,one:t,text:n,children:r}){let i=mt(null)
,a=t.facts.value.phase===`done`
;return W(()=>{a&&document.activeElement===document.body&&i.current?.querySelector(`button`)?.focus()
},[]),F(`div`,{ref:i,class:`done row`,children:[F(`span`,{class:`grow`,children:n}),a&&F(pm,{desk:e,one:t,primary:!0}),a&&F(I,{onClick:()=>e.close(t.session),children:J(`done.close`)}),r]})}
function pm({desk:e,one:t,primary:n=!1}){let r=e.conversations.value.get(e.order.value.waiting[0]??``)
,i=e.lists.listed.value.filter(({session:e,status:n})=>e!==t.session&&n===`open`)
,a=i.find(({session:t})=>t===e.lists.near(1))??i[0]
,o=r??(a&&{session:a.session,name:N(a.nick,a.session)})
;return!o||e.only?null:F(I,{primary:n,small:!n,class:`next`,onClick:()=>e.choose(o.session),children:F(`span`,{class:`cut`,children:J(`done.next`,{name:j(o.name)})})})}
var mm=(e,t)=>{switch(e.type){case`queued`:case`offered`:case`away`:case`back`:case`stopped`:return null;case`identified`:return t.events.peek().find(({type:e})=>e===`identified`)?.seq===e.seq?null:us(e,t);case`joined`:return e.party.role===`customer`?null:us(e,t);case`concluded`:return e.agent===un.value?.agent?null:us(e,t);case`disposition`:return us({...e,code:o(e.code)},t);default:return us(e,t)}}
,hm=36e5
,gm=8
,_m=720*hm
;function eh(e){let t=new Date(e+2*hm-1).setMinutes(0,0,0)
,n=t=>{let n=new Date(e)
;return n.setDate(n.getDate()+t),n.setHours(gm,0,0,0)}
,r=(8-new Date(e).getDay())%7
;return[t,n(1),n(r>1?r:r+7)]}
var th=e=>new Date(e-new Date(e).getTimezoneOffset()*6e4).toISOString().slice(0,16)
;function nh({one:e}){return F(E,{label:J(`park.go`),icon:_e,worded:!0,children:[F(`p`,{class:`small-text soft`,children:J(`park.hint`)}),eh(H.value).map((t,n)=>F(I,{bare:!0,disabled:e.isPending(`park`),"aria-label":J(`park.until`,{due:rt(t,H.value)}),onClick:()=>e.park({due:new Date(t).toISOString()}),children:rt(t,H.value)},n)),F(I,{bare:!0,icon:ue,onClick:()=>e.dialog.value=`park`,children:J(`park.options`)})]})}
var rh=e=>M.value?.agents.filter(({units:t})=>t.includes(e))??[]
;function ih({agent:e,nick:n},r){let i=r.some(r=>r.agent!==e&&[r.agent,r.nick].map(t).includes(t(n)))
;return n&&!i?n:e}
var ah=e=>e.split(/(?:^|[\s(,;])@(?=\S)/).slice(1)
;function oh(e,n){let r=ah(e).map(t).flatMap(e=>{let r=n=>n!==``&&e.startsWith(t(n))&&!/^[-_.@]?[\p{L}\p{N}]/u.test(e.slice(t(n).length))
;return n.filter(({agent:e,nick:t})=>r(e)||r(t)).flatMap(e=>[e.agent,ih(e,n)].filter(r).map(({length:t})=>({agent:e.agent,length:t}))).sort((e,t)=>t.length-e.length)[0]?.agent??[]})
;return[...new Set(r)]}
var sh={mentions:20,words:5}
,ch=(e,t)=>ah(e).slice(0,sh.mentions).flatMap(e=>{let n=e.match(/[\p{L}\p{M}\p{N}]+/gu)?.slice(0,sh.words)??[]
,r=n.map((e,t)=>n.slice(0,t+1).join(` `))
;return r.filter((e,n)=>r.slice(0,n).every(t))})
,lh=e=>/(?:^|[\s(,;])@(\S*|\S+(?: [^\s@]*){1,4})$/.exec(e)?.[1]
;function uh(e,n){if(!e.includes(` `))return n;let r=t(e)
;return e.endsWith(` `)&&n.some(({agent:e,nick:n})=>e===r||t(n)===r)?[]:n.filter(({nick:n})=>` ${t(n)}`.includes(` ${r}${e.endsWith(` `)?` `:``}`))}
var dh=`agent `
,fh=`queue `
,ph=`step `
,mh=e=>(L(e)?.steps??[]).map(({step:e,title:t})=>({value:ph+e,label:t,group:J(`transfer.step`)}))
,hh=`transfer`
;function gh({one:e}){let t=R(``)
,n=R(``)
,r=e.draft(`transfer`)
,i=R(!0)
,a=R(!1)
,o=mi(t.value,a.value)
,s=dd(M.value,un.value?.agent)
,c=e=>s.filter(({value:t})=>t.startsWith(e))
,l=[...c(fh),...mh(e.facts.value.service),...c(dh)]
,u=l.some(({value:e})=>e.startsWith(ph))
,d=a=>{let o=new FormData(a)
,s=String(o.get(`target`)??``).trim()
,c=de(l,s)??l.find(({value:e})=>e.slice(6).toLowerCase()===s.toLowerCase())
;if(l.length&&!c){let e=l.map(({label:e})=>j(e)).slice(0,8)
;n.value=J(`transfer.unknown`,{name:j(s),names:e.join(`, `)});
return}let u=function(e,t){return e.startsWith(ph)?{step:e.slice(5),return:t}:e.startsWith(dh)?{agent:e.slice(6)}:{queue:e.slice(6)}}(c?.value??`${o.get(`kind`)} ${s}`,i.value)
;e.forget(`transfer`),r.value.trim()&&e.model.thread.post({op:`note`,text:r.value.trim()}),e.model.thread.post({op:`transfer`,...u}),r.value=``,t.value=``,n.value=``,a.closest(`[popover]`)?.hidePopover()
}
;return F(E,{id:hh,label:J(`transfer.go`),icon:ht,worded:!0,form:!0,onToggle:e=>{a.value=e,e||([t.value,n.value]=[``,``])
},children:F(`form`,{class:`transfer`,onSubmit:e=>{e.preventDefault(),d(e.currentTarget)
},children:[!M.value&&F(g,{label:J(`transfer.kind`),name:`kind`,choices:[{value:`queue`,label:J(`transfer.queue`)},{value:`agent`,label:J(`transfer.colleague`)}]}),F(m,{name:`target`,label:J(u?`transfer.toOrStep`:M.value?`transfer.to`:`transfer.name`),empty:o,choices:l,text:t.value,onText:e=>{t.value=e,n.value=``
},trouble:n.value}),F(`p`,{class:`availability`,role:`status`,children:de(s,t.value)?.warning}),de(l,t.value)?.value.startsWith(ph)&&F(`label`,{class:`row`,children:[F(`input`,{type:`checkbox`,checked:i.value,onChange:({currentTarget:e})=>i.value=e.checked}),J(`transfer.return`)]}),F(g,{label:J(`transfer.note`),name:`word`,lines:2,value:r.value,onInput:({currentTarget:e})=>r.value=e.value}),e.hasModel&&a.value&&F(af,{session:e.session,note:r,isAutomatic:!0,isTemporary:!0}),F(I,{type:`submit`,primary:!0,children:J(`transfer.go`)})]})})}
var _h=30
;function eg({inbox:e,unit:t,service:n},r){let i=e?.assignee
,a=(e,t,n,r)=>({value:e,label:t,status:n,request:r})
,o=rh(t).filter(({agent:e})=>e!==r&&e!==i)
,s=M.value?.queues.filter(e=>e.unit===t)??[]
;return[...i===r?[]:[a(r,J(`assign.me`),``,{op:`pull`,...i&&{from:i}})],...o.map(e=>a(e.agent,en(e),e.state===`signed_out`?J(`invite.signedOut`):``,{op:`transfer`,agent:e.agent})),...s.map(({queue:e})=>a(e,K(e),J(`assign.queue`),{op:`transfer`,queue:e})),...(L(n)?.steps??[]).map(({step:e,title:t})=>a(e,t,J(`transfer.step`),{op:`transfer`,step:e}))]}
function tg({one:e,me:t}){let n=R(``)
,r=R(!1)
,i=mi(n.value,r.value,e.facts.value.unit)
,a=e.facts.value.inbox?.assignee
,o=eg(e.facts.value,t)
,s=d(o,n.value).slice(0,_h)
;return F(E,{id:hh,class:`assign`,label:J(`assign.title`),text:a?h(a):J(`assign.go`),icon:er,worded:!0,onToggle:e=>{r.value=e,e||(n.value=``)
},children:[F(`input`,{class:`field`,"aria-label":J(`assign.find`),placeholder:J(`assign.find`),value:n.value,onInput:({currentTarget:e})=>n.value=e.value,onKeyDown:t=>{let[n]=d(o,t.currentTarget.value)
;t.key===`Enter`&&!t.isComposing&&n&&(t.preventDefault(),oe(hh),e.request(n.request))
}}),s.map(({label:t,status:n,request:r})=>F(I,{bare:!0,onClick:()=>e.request(r),children:[F(`bdi`,{class:`cut`,children:t}),` `,F(`span`,{class:`soft small-text`,children:n})]},JSON.stringify(r))),s.length===0&&F(`p`,{class:`soft`,children:i})]})}
function ng({one:e,isServing:t}){return F(E,{label:J(`more.title`),icon:dr,children:[t&&F(I,{bare:!0,onClick:()=>e.model.thread.post({op:`close`}),children:J(`more.close`)}),F(I,{bare:!0,onClick:()=>e.leave(),children:J(t?`more.leave`:`more.leaveCoaching`)})]})}
function rg({desk:e}){let t=e.order.value.waiting.length
;return e.only?null:F(I,{bare:!0,small:!0,class:`back`,"aria-label":J(`sheet.back`,{count:t}),onClick:()=>e.choose(null,!1),children:[F(cr,{class:`back-arrow`}),t||``]})}
function ig({desk:t,one:n,onPerson:r}){let{phase:a,invitedAs:o,inbox:s,isClosed:c,data:l}=n.facts.value
,u=X(n.facts.value)
,{value:d}=n.model.events
,f=k(()=>l[`customer.subject`]||io(d).text,[d])
,m={name:``,identifiers:[],channel:no(d),forward:{model:n.model,subject:l[`customer.subject`]??``}}
;return F(`header`,{children:[F(rg,{desk:t}),F(`div`,{class:`grow`,children:[F(`h2`,{class:`cut`,dir:`auto`,children:n.name}),F(`p`,{class:`topic cut`,dir:`auto`,title:f,children:f})]}),F(`div`,{class:`actions`,children:[u&&!s&&v()&&F(I,{bare:!0,small:!0,icon:p,iconLabel:J(`invite.go`),title:J(`invite.long`),onClick:()=>n.dialog.value=`invite`}),u&&pa(M.value?.channels,m).length>0&&F(I,{bare:!0,small:!0,icon:ii,iconLabel:sa(`email.forward`),onClick:()=>t.newMessage.value=m}),u&&s&&F(tg,{one:n,me:t.agent}),!s&&(u||a===`reading`&&!c&&e.value)&&F(gh,{one:n}),n.canPark&&F(nh,{one:n}),u&&s&&F(I,{bare:!0,small:!0,icon:i,"aria-label":J(`finish.spam`),onClick:()=>n.complete({spam:!0}),children:Q(`spam`)}),u&&F(om,{one:n}),a===`open`&&o&&F(I,{small:!0,onClick:()=>n.leave(),children:J(`colleague.leave.${o}`)}),a===`open`&&!o&&!s&&F(ng,{one:n,isServing:u})]}),F(I,{small:!0,class:`fold`,icon:st,iconLabel:J(`person.title`),onClick:r})]})}
function ag({one:e,past:t}){return F(B,{children:[F(`p`,{class:`notice quiet`,children:[F(`span`,{class:`grow`,children:J(`past.title`,{service:w(t.service),day:fi(t.started)})}),F(I,{small:!0,onClick:()=>e.past.value=null,children:J(`past.back`)})]}),F(og,{session:t.session,through:e.through},t.session)]})}
function og({session:e,through:t}){let n=R(null)
,r=R(``)
;return W(()=>(ds(e,t).then(e=>n.value=e,e=>r.value=e instanceof pn?ur(e.details):String(e)),()=>n.peek()?.dispose()),[e]),n.value?F(fa,{model:n.value,describe:mm}):F(`p`,{class:`roll waits`,role:`status`,children:r.value||J(`past.loads`)})}
var sg=5
,cg=8e3
;function lg(e,t){let n=R(``)
,r=t.length>0?document.querySelector(`#write`):null
,i=r?.value===e.value?r.selectionStart:e.value.length
,a=n.value===e.value?void 0:lh(e.value.slice(0,i))
,o=a===void 0?[]:d(uh(a,t).map(e=>({...e,value:e.agent,label:e.nick||e.agent})),a).slice(0,sg)
,s=n=>{r&&n&&(r.setRangeText(`${ih(n,t)} `,i-(a?.length??0),i,`end`),e.value=r.value,c.moveTo(0))
}
,c=ar({id:`mentions`,count:o.length,picks:({key:e})=>e===`Enter`||e===`Tab`,onPick:e=>s(o[e]),onDismiss:()=>n.value=e.value})
;return{onKey:e=>o.length>0&&!e.isComposing&&!e.altKey&&c.onKey(e),suggestions:o.length>0&&F(`div`,{id:`mentions`,class:`menu choices`,role:`listbox`,"aria-label":J(`mention.title`),children:o.map((e,t)=>F(`div`,{...c.option(t),children:[F(`bdi`,{children:e.label}),` `,F(`span`,{class:`soft small-text`,children:e.agent})]},e.agent))}),list:c.activeId?{id:`mentions`,row:c.activeId}:void 0}}
function ug({one:{model:e},me:t}){let n=e instanceof hr?Object.entries(e.composing.value):[]
,r=new Set([...n.filter(([,e])=>H.value-e<cg).map(([e])=>e),...[...e.typists.value.keys()].flatMap(t=>e.party(t)?.agent??[])])
;r.delete(t);
let i=[...r].map(e=>j(h(e))).join(`, `)
;return F(`div`,{"aria-live":`polite`,children:i&&F(`p`,{class:`notice replying`,children:J(`sheet.replying`,{names:i,count:r.size})})})}
var dg=e=>JSON.parse(e)
;function fg({name:e}){return F(`p`,{class:`row grow`,children:[F(re,{}),F(`span`,{class:`cut`,dir:`auto`,children:e})]})}
function pg({file:e}){return e.value?F(`div`,{class:`row attached`,children:[F(fg,{name:dg(e.value)[1]}),F(I,{bare:!0,small:!0,iconLabel:J(`responses.noFile`),icon:q,onClick:()=>e.value=``})]}):null}
var mg={choices:5,letters:24}
;function hg(e,t){if(e)return JSON.parse(e);let n=t.split(`
`).map(e=>e.trim()).filter(Boolean)
;if(n.length)return{type:n.length<=mg.choices&&n.every(e=>e.length<=mg.letters)?`quick_replies`:`list`,items:n.map((e,t)=>({id:String(t+1),title:e}))}}
function gg({shown:e,lines:t,isOpen:n}){let r=hg(e.value,t.value)
;return!r&&!n.value?null:F(`div`,{class:`beside`,children:[e.value&&r?F(go,{content:r}):F(`textarea`,{name:`choices`,class:`field`,dir:`auto`,rows:3,"aria-label":J(`choices.lines`),placeholder:J(`choices.lines`),value:t.value,ref:e=>{e&&!t.peek()&&e.focus()
},onInput:({currentTarget:e})=>{t.value=e.value
}}),F(I,{bare:!0,small:!0,iconLabel:J(`choices.drop`),icon:q,onClick:()=>{e.value=``,t.value=``,n.value=!1
}})]})}
var _g=e=>e.match(/(?:^|\n)\/([^\n/]*)$/)?.[1]??null
,e_=(e,t)=>e.replace(/\/[^\n/]*$/,()=>t)
,t_=class{constructor(e){this.found=U(null),this.at=U(0),this.typed=null,this.answer=Promise.resolve(),this.session=e
}
look(e){e!==this.typed&&(this.typed=e,this.at.value=0,e===null?this.found.value=null:this.answer=this.ask(e))
}
async take(){return await this.answer,this.found.value?.[this.at.value]}
async ask(e){let{responses:t}=await O(`GET /v1/responses`,{query:{session:this.session,q:e}}).catch(()=>({responses:[]}))
;e===this.typed&&(this.found.value=t)
}
}
,n_=`responses`
;function r_(e,{text:t,shown:n,file:r,isOn:i}){let a=k(()=>new t_(e),[e])
,o=i?_g(t.value):null
;W(()=>a.look(o),[a,o]);
let s=k(()=>{let e=!1
,i=!1
,o=async()=>{e=!0,a.look(_g(t.peek()));
let o=await a.take()
;o&&(t.value=e_(t.peek(),o.text),n.value=o.content?JSON.stringify(o.content):``,o.file&&(r.value=JSON.stringify([o.name,o.file]))),o&&i&&setTimeout(()=>document.querySelector(`#write`)?.form?.requestSubmit()),e=!1,i=!1
}
;return(t,n)=>{n&&e?i=!0:o()
}},[a,t,n,r,i])
,c=a.found.value?.length??0
,l=ar({id:n_,count:c,at:a.at,picks:ss,onPick:s,followsPointer:!0})
;return{finder:a,list:l,onKey:e=>i&&_g(t.peek())!==null&&a.found.peek()?.length!==0&&l.onKey(e)}}
function i_({found:e,list:t,customer:n,channel:r}){let i=e[t.active]
;return F(`div`,{class:`responses`,children:[F(`div`,{id:n_,role:`listbox`,"aria-label":J(`responses.title`),class:`found`,children:[e.map((e,n)=>F(`div`,{class:`response`,...t.option(n),children:[F(`b`,{class:`cut`,dir:`auto`,children:e.shortcut??e.name}),F(`span`,{class:`cut soft`,dir:`auto`,children:e.text})]},e.name)),!e.length&&F(`p`,{class:`soft`,children:J(`responses.none`)})]}),i&&F(a_,{one:i,customer:n,channel:r})]})}
function a_({one:{text:e,content:t,file:n},customer:r,channel:i}){let a=i?.capabilities&&la(e,t,i.capabilities)
;return F(`div`,{class:`preview`,children:[F(`p`,{class:`small-text soft`,children:J(`responses.seen`,{name:r})}),!a&&F(`div`,{class:`message mine last`,children:F(`div`,{class:`what`,children:[F(es,{text:t?ho(e,t):e,markdown:!i}),t&&F(go,{content:t}),n&&F(fg,{name:n})]})}),i&&F(ta,{channel:i,text:e,content:t,hasFile:!!n}),F(`p`,{class:`small-text soft how`,children:[F(`kbd`,{children:`↑`}),` `,F(`kbd`,{children:`↓`}),` `,J(`commands.choose`),` `,F(`kbd`,{children:`Enter`}),` `,J(`responses.take`)]})]})}
function o_({desk:e,one:t,name:n,channel:r}){let{audience:i,inbox:a,unit:o,service:s,phase:c}=t.facts.value
,l=c!==`open`
,u=l||i!==`all`
,d=u?`staff`:t.to.value
,f=d===`staff`
,p=r?.kind===`email`&&!f
,m=j(n)
,g=R(!1)
,_=t.draft(d)
,[v,y,b]=[t.draft(`content`),t.draft(`choices`),t.draft(`file`)]
,{finder:ee,list:x,onKey:S}=r_(t.session,{text:_,shown:v,file:b,isOn:!f})
,C=ee.found.value
,w=t.draft(`quote`)
,te=ma(r)
,T=f?null:te
,E=r?.templates.length&&!f?()=>t.dialog.value=`template`:void 0
,D=f?void 0:hg(v.value,y.value)
,ne=t.canPark&&!f&&!T
,O=!!a&&ne
,ie=f&&(a||L(s)?.inbox)
;et(e=>ie?[``,...ch(_.value,e)]:[],o);
let ae=ie?rh(o).filter(({agent:t})=>t!==e.agent):[]
,A=lg(_,ae)
,oe=oh(_.value,ae).map(h).join(`, `)
,se=mt(null)
,M=e=>{se.current=e,document.querySelector(`#write`)?.form?.requestSubmit(),se.current=null
}
,ce=function(e){let t=e.draft(`began`)
,n=e.draft(`all`).value.trim()!==``
;return P(()=>{t.value=n?t.value||String(e.lastShown):``
}),()=>Math.min(Number(t.value)||1/0,e.lastShown)}(t)
,le=k(ce,[t.dialog.value])
,ue=e=>a&&!f?{unless_answered:!0,after:e}:void 0
;P(()=>{e.wantsToWrite&&document.getElementById(`write`)?.focus()
},[]);
let de=e=>{t.fresh.value=void 0;
let n=oh(e,ae)
;if(f&&(a||l||n.length>0))return void t.model.thread.post({op:`note`,text:e,mentions:n});let i=ce()
,o=p&&r.cc?{cc:oa(t.model,t.facts.value.data)}:{}
,s=w.value&&!f?{reply_to:Number(w.value)}:{}
,c=t.model.send(function(e,t){return!t||![`quick_replies`,`list`].includes(t.type)||ho(e,t)!==e?e:`${e}
${os(t.items.map(({title:e=``})=>e))}`}(e,D),{audience:d,...s,...ue(i),...o,...D?{content:D}:{}})
;f||(b.value&&t.model.files?.addFromResponse(...dg(b.value),ue(i)),se.current&&t.afterSending(c,se.current,i),t.draft(`began`).value=``,w.value=``,b.value=``,v.value=``,y.value=``,g.value=!1)
}
;return P(()=>{u&&(t.to.value=t.draft(`staff`).value?`staff`:`all`)
},[u,_.value]),F(`div`,{class:`writes`,children:[T&&F(ca,{obstacle:T,onTemplate:E}),t.hasModel&&!C&&!l&&F(rf,{one:t,onSend:f||T?void 0:de}),C&&F(i_,{found:C,list:x,customer:m,channel:r}),F(ug,{one:t,me:e.agent}),A.suggestions,F(hs,{id:`write`,class:f?`whispers`:``,draft:_,onKey:e=>{if(A.onKey(e)||S(e)||p&&!e.altKey&&!e.ctrlKey&&!e.metaKey)return!0;if(ss(e)&&(T||e.target.form?.reportValidity()===!1))return e.preventDefault(),!0;let t=e.isComposing?void 0:oc(e)?.name
;return!(t===`sendAndPark`&&ne)&&!(t===`sendAndComplete`&&O)?!1:(e.preventDefault(),M(t===`sendAndPark`?`park`:`conclude`),!0)},list:x.activeId?{id:n_,row:x.activeId}:A.list,disabled:T===`optedOut`,hint:f?J(ae.length?`mention.hint`:`write.whisperHint`):p&&!nd()?sa(`email.hint`):he(`write.hint`),onSend:de,onTyping:n=>{f||e.socket.send({op:`typing`,session:t.session,on:n})
},before:F(B,{children:[F(`div`,{class:`row`,children:[F(`fieldset`,{class:`switch`,children:[F(`legend`,{class:`unseen`,children:J(`write.to`)}),!u&&F(s_,{one:t,to:`all`,label:J(`write.toCustomer`,{name:m})}),F(s_,{one:t,to:`staff`,label:J(`write.toColleagues`),isOnly:u})]}),F(`span`,{class:`grow`}),f&&F(`span`,{class:`small-text soft cut`,children:oe?J(`mention.notifies`,{names:oe}):J(`write.unseen`,{name:m})})]}),!f&&F(ia,{model:t.model,channel:r,data:t.facts.value.data}),w.value&&!f&&F(`div`,{class:`row quoting`,children:[F(oo,{model:t.model,seq:Number(w.value)}),F(I,{bare:!0,small:!0,icon:q,iconLabel:sa(`quote.drop`),onClick:()=>w.value=``})]})]}),after:F(B,{children:[!f&&F(gg,{shown:v,lines:y,isOpen:g}),!f&&F(pg,{file:b}),r&&!f&&!T&&F(B,{children:[F(ta,{channel:r,text:_.value,content:D,hasFile:b.value!==``}),F(to,{channel:r,text:_.value,content:D})]}),F(`div`,{class:`row tools`,children:[!T&&!l&&F(ts,{model:t.model,audience:d,guard:()=>ue(ce()),low:!0}),!f&&T!==`optedOut`&&F(B,{children:[F(I,{bare:!0,small:!0,icon:fn,iconLabel:J(`responses.open`),onClick:()=>{C||(_.value+=_.value?`
/`:`/`),document.getElementById(`write`)?.focus()
}}),F(I,{bare:!0,small:!0,iconLabel:J(`choices.open`),icon:ln,"aria-pressed":g.value,onClick:()=>g.value=!g.value})]}),E&&!T&&F(I,{bare:!0,small:!0,icon:re,iconLabel:sa(`template.title`),onClick:E}),F(`span`,{class:`grow small-text soft cut key-hint`,children:!u&&!ne&&!T&&J(f?`write.back`:`write.how`,{key:Y(`whisper`)})}),ne&&F(I,{bare:!0,small:!0,class:`send-and-park`,title:Y(`sendAndPark`),onClick:()=>M(`park`),children:F(`span`,{class:`cut`,children:J(`park.send`)})}),O&&F(I,{bare:!0,small:!0,class:`send-and-park`,title:Y(`sendAndComplete`),onClick:()=>M(`conclude`),children:F(`span`,{class:`cut`,children:J(`finish.send`)})}),F(I,{type:`submit`,primary:!0,small:!0,class:`send`,disabled:T!==null,children:[f?J(`write.whisper`):he(`write.send`),` `,F(on,{mirror:!0})]})]})]})}),r&&t.dialog.value===`template`&&F(ra,{templates:r.templates,onSend:e=>t.model.thread.post({op:`send`,...e,...ue(le)}),onClose:()=>t.dialog.value=null})]})}
function s_({one:e,to:t,label:n,isOnly:r}){return F(`label`,{children:[F(`input`,{type:`radio`,name:`audience`,value:t,checked:r||e.to.value===t,onChange:()=>e.to.value=t}),t===`staff`&&F(_r,{size:`small`}),F(`span`,{class:`cut`,children:n})]})}
var c_={transfer:`transfer.go`,conclude:`finish.go`,leave:`more.leave`,close:`more.close`,pull:`assign.me`,accept:`offer.accept`,consult:`invite.go`,end_consult:`colleague.remove`,park:`park.go`,tags:`tags.title`}
,l_=(e,{frame:t})=>t.op===`consult`||t.op===`transfer`?ef(e):ur(e)
;function u_(e){let t=c_[e.frame.op]
;return ao(e)??(t?J(t):e.frame.op)}
var d_=`conversation-tags`
;function f_({desk:e,one:t,onPerson:n}){let{model:r}=t
,{service:i,queue:a,phase:o,thread:s,audience:c,data:l,wasMentioned:u,isClosed:d}=t.facts.value
,f=ha(r)
;m_(t);
let p=o===`open`&&c===`all`
,m=e=>{t.to.value=`all`,t.draft(`quote`).value=String(e),document.getElementById(`write`)?.focus()
}
,{name:h}=t
,g=X(t.facts.value)
,_=g&&t.facts.value.inbox?.reply_due
,v=()=>t.dialog.value=null
,y=$.value===`all`&&!e.isActive(t.session)&&G.value.q
,b=[i&&w(i),a&&K(a)].filter((e,t,n)=>e&&n.indexOf(e)===t)
;return F(`section`,{class:`sheet`,"aria-label":J(`sheet.title`,{name:h}),children:[F(ig,{desk:e,one:t,onPerson:n}),F(`div`,{class:`about`,children:[F(da,{channel:t.facts.value.channel}),f?.kind===`email`&&F(`bdi`,{class:`address cut`,children:na(f.address)}),le(l)&&F(`span`,{class:`left-message`,children:J(`sheet.leftMessage`)}),F(`span`,{class:`soft cut`,children:b.join(`, `)}),F(h_,{one:t}),F(`span`,{class:`grow`}),_&&F(`span`,{class:`soft`,children:J(`sheet.replyDue`,{due:rt(_)})})]}),y&&F(hf,{one:t,q:y}),s&&F(rp,{one:t,thread:s}),t.past.value?F(ag,{one:t,past:t.past.value}):F(fa,{model:r,describe:o===`reading`?us:mm,canWrite:p,onQuote:p&&f?.capabilities?.quotes?m:void 0,Below:t.hasModel?of:void 0,unread:t.fresh.value,pinned:t.pinned.value,children:[F(cs,{model:r}),F(is,{model:r,explain:l_,describeWrite:u_,onEdit:(e,n)=>t.writeAgain(e,n),actions:e=>F(__,{one:t,entry:e})}),F(rs,{model:r,explain:ur})]}),F(e1,{desk:e,one:t}),o!==`open`&&F(lm,{desk:e,one:t}),(o===`open`||u&&!d)&&F(p_,{desk:e,one:t,channel:f}),o===`done`&&t.isHeld&&F(cm,{one:t}),g&&t.dialog.value===`invite`&&F(tf,{one:t,onClose:v}),g&&t.dialog.value===`park`&&F(lf,{one:t,onClose:v}),t.dialog.value===`routing`&&F(ff,{session:t.session,name:h,onClose:v})]})}
function p_({desk:e,one:t,channel:r}){let i=(n(t.facts.value.channel)?.kind??`email`)===`email`
;return r===void 0&&i?F(`p`,{class:`done`,children:Q(`loading`)}):F(o_,{desk:e,one:t,name:t.name,channel:r??null})}
function m_(e){let{last:t,customer:n,inbox:r,channel:i}=e.facts.value
,a=(r||i)&&t?.by===n?t.seq:0
;W(()=>{let t=requestAnimationFrame(()=>{let t=document.querySelector(`.sheet .log [data-seq="${a}"]`)
,n=t?.closest(`.roll`)
;!t||!n||e.pinned.peek()||t.clientHeight<n.clientHeight/2||t.getBoundingClientRect().top>=n.getBoundingClientRect().top||(n.dispatchEvent(new Event(`scroll`)),t.scrollIntoView(),n.dispatchEvent(new Event(`scroll`)))
})
;return()=>cancelAnimationFrame(t)},[a])
}
function h_({one:e}){let{tags:t,unit:n,phase:r}=e.facts.value
,i=r===`open`||r===`wrap-up`
;return F(ps,{id:d_,label:J(`tags.title`),addLabel:J(`tags.add`),tags:t,available:fe(n),onChange:i?t=>e.request({op:`tags`,...t}):void 0})}
var g_=[410,413,422]
;function __({one:e,entry:t}){let{state:n,tried:r,frame:i,refusal:a}=t
;return i.op===`send`?n===`refused`&&!g_.includes(a?.status??0)?F(I,{small:!0,onClick:()=>e.model.resend(t),children:J(a?.code===`already_answered`?`pending.anyway`:`pending.again`)}):n!==`sending`||r?null:F(I,{bare:!0,small:!0,onClick:()=>e.writeAgain(e.model.withdraw(t),t),children:J(`pending.back`)}):null}
function e1({desk:e,one:t}){let{closesAt:n,phase:r,here:i,customer:a,email:o,inbox:s,parked:c}=t.facts.value
,l=n?Math.max(0,(Date.parse(n)-H.value)/1e3):0
;return nr.value?r===`open`?s&&c?F(`p`,{class:`notice quiet`,children:[F(`span`,{class:`grow`,children:J(`done.parked`,{due:rt(c.due)})}),F(I,{bare:!0,small:!0,onClick:()=>void e.pull(t.session,s.assignee),children:J(`workbin.resume`)}),F(pm,{desk:e,one:t})]}):fc(t.facts.value)?F(`p`,{class:`notice overdue`,children:[F(tt,{}),J(`sheet.overdue`,{name:j(t.name)})]}):n?F(`p`,{class:`notice`,children:J(`sheet.closes`,{time:an(l)})}):i.get(a)?.away?F(`p`,{class:`notice quiet`,children:[F(o?ii:_r,{}),J(o?`sheet.awayEmail`:`sheet.away`,{name:j(t.name),email:j(o?.address??``)})]}):null:null:F(`p`,{class:`notice`,role:`status`,children:[F(ei,{}),F(`span`,{children:[F(`b`,{children:J(`lost.since`,{time:u(fr.value)})}),` `,J(`lost.writeOn`)]})]})}
function t1(e){let{value:t}=e.facts
,n=X(t)&&v()&&!t.inbox
,r=(t.phase===`open`||t.phase===`wrap-up`)&&fe(t.unit).length>0
,i=n?t.consults.filter(({agent:e})=>e):[]
;return[n&&{label:J(`invite.long`),icon:p,key:`invite`,run:()=>e.dialog.value=`invite`},e.canPark&&{label:J(`park.long`),icon:li,key:`park`,run:()=>e.dialog.value=`park`},r&&{label:J(`tags.add`),icon:gn,key:`tag`,run:()=>oe(`conversation-tags`)},...i.flatMap(t=>gu(e,t)).map(({label:e,run:t})=>({label:e,run:t,icon:er}))].filter(e=>e!==!1).map(e=>({...e,group:`here`}))}
function n1(e){let t={name:``,identifiers:[]}
;return!v()||pa(M.value?.channels,t).length===0?[]:[{group:`others`,label:sa(`new.title`),icon:ce,run:()=>e.newMessage.value=t}]}
var r1=[`break`,`lunch`,`after call work`,`training`]
;function i1(e){let t={break:`reason.break`,lunch:`reason.lunch`,"after call work":`reason.after`,training:`reason.training`,no_answer:`reason.noAnswer`}
;return Object.hasOwn(t,e)?J(t[e]):e}
var a1=()=>M.value?.reasons.length?M.value.reasons:r1
;function o1({desk:e,onCommands:t}){let{value:n}=e.own
,{value:r}=e.wanted
,i=n?.state===`ready`
,a=e.socket.state.value===`connected`&&!r
,o=`${(r??n?.state)===`ready`?J(`own.ready`):J(`own.notReady`)}${!i&&n?.reason&&!r?`: ${i1(n.reason)}`:``}`
;return F(`header`,{children:[F(`span`,{class:`own`,children:[F(I,{id:`ready`,small:!0,"aria-pressed":i,title:J(i?`own.rest`:`own.go`),onClick:()=>{mu(),e.go(i?`not_ready`:`ready`)
},children:[F(`span`,{class:`dot ${i&&a?`on`:``}`}),F(`span`,{class:`cut`,children:a||!n?F(`b`,{children:o}):J(`own.unsure`,{state:o})})]}),F(E,{label:J(`own.menu`),icon:T,children:[F(I,{bare:!0,onClick:()=>void e.go(`ready`),children:J(`own.ready`)}),a1().map(t=>F(I,{bare:!0,onClick:()=>void e.go(`not_ready`,t),children:[J(`own.notReady`),`: `,i1(t)]},t))]})]}),F(`span`,{class:`grow`}),n1(e).map(({label:e,run:t})=>F(I,{bare:!0,small:!0,icon:ut,iconLabel:J(`list.compose`),onClick:t},e)),F(I,{bare:!0,small:!0,class:`commands`,icon:oi,onClick:t,children:[F(`span`,{class:`unseen`,children:J(`commands.title`)}),F(`kbd`,{children:Y(`commands`)})]})]})}
function s1({desk:e}){let{state:t,reason:n}=e.own.value??{}
;return t!==`not_ready`||n!==`no_answer`?null:F(`div`,{class:`no-answer`,role:`alert`,children:[F(`p`,{children:J(`own.noAnswer`)}),F(I,{small:!0,disabled:e.wanted.value!==null,onClick:()=>void e.go(`ready`),children:J(`own.go`)})]})}
var c1=()=>document.getElementById(`write`)?.focus()
;function l1(e,t){return[...u1(e,t),...d1(e,t),...f1(e),...n1(e),...function(e){let t=e.lists.assigned.value.filter(({status:e})=>e===`parked`)
,n=(t,n)=>({session:r,nick:i})=>({group:`others`,label:J(t,{name:N(i,r)}),icon:n,run:()=>void e.pull(r)})
;return[...t.map(n(`workbin.resumeWhom`,li)),...cd(e).map(n(`pull.takeWhom`,_e))]}(e)]}
function u1(e,t){let{value:n}=e.current
;if(!n)return[];let{phase:r,inbox:a}=n.facts.value
,o=X(n.facts.value)
;return[o&&{group:`here`,label:J(a?`assign.title`:`transfer.long`),icon:ht,key:`transfer`,run:()=>oe(`transfer`)},o&&{group:`here`,label:J(`write.toColleagues`),icon:_r,key:`whisper`,run:()=>function(e){let{value:t}=e.current
;t&&(t.to.value=t.to.value===`staff`?`all`:`staff`),c1()
}(e)},(o||r===`wrap-up`)&&{group:`here`,label:J(`finish.long`),icon:b,key:`finish`,run:p1},...t1(n),o&&!!a&&{group:`here`,label:J(`finish.spam`),icon:i,run:()=>n.complete({spam:!0})},o&&!a&&{group:`here`,label:J(`more.close`),icon:q,run:()=>n.model.thread.post({op:`close`})},r===`open`&&!a&&{group:`here`,label:J(o?`more.leave`:`more.leaveCoaching`),icon:pe,run:()=>n.leave()},{group:`here`,label:J(`person.long`),icon:_i,key:`person`,run:()=>t.showPerson()},r===`done`&&{group:`here`,label:J(`done.close`),icon:q,run:()=>e.close(n.session)}].filter(e=>e!==!1)}
function d1(e,t){let[n]=e.offers.value
,r=n?N(n.nick,n.session):``
;return[n!==void 0&&{group:`self`,label:J(`offer.acceptWhom`,{name:r}),icon:b,key:`accept`,run:()=>e.accept(n)},n!==void 0&&{group:`self`,label:J(`offer.declineWhom`,{name:r}),icon:q,key:`decline`,run:()=>e.decline(n)},{group:`self`,label:J(`own.toggle`),icon:_e,key:`ready`,run:()=>function(e){e.go(e.own.value?.state===`ready`?`not_ready`:`ready`)
}(e)},...a1().map(t=>({group:`self`,label:`${J(`own.notReady`)}: ${i1(t)}`,icon:_e,run:()=>void e.go(`not_ready`,t)})),...Object.keys(fu).filter(e=>e!==pu.value).map(e=>({group:`self`,label:J(`sound.${e}`),icon:sr,run:()=>function(e){pu.value=e,du.set(`loudness`,e),nu(fu[e])
}(e)})),{group:`self`,label:J(`keys.title`),icon:ln,key:`keys`,run:t.showKeys},{group:`self`,label:J(`own.signOut`),icon:on,run:()=>void tr()}].filter(e=>e!==!1)}
function f1(e){let t=t=>()=>{let n=e.lists.near(t)
;n&&e.choose(n)
}
,n=e.held.value.map(t=>{let{last:n}=t.facts.value
,r=n?`, ${n.text.slice(0,60)}`:``
;return{group:`others`,label:`${t.name}${r}`,icon:l,run:()=>e.choose(t.session)}})
;return[{group:`others`,label:J(`keys.next`),icon:T,key:`next`,run:t(1)},{group:`others`,label:J(`keys.previous`),icon:tn,key:`previous`,run:t(-1)},...n,...e.lists.assigned.value.map(({session:t,nick:n,subject:r})=>({group:`others`,label:[N(n,t),r].filter(Boolean).join(`, `),icon:l,run:()=>e.choose(t)})),...td.map(e=>({group:`others`,label:Q(`view.go`,{name:Q(`view.${e}`)}),icon:ln,run:()=>c(rd(e),{step:!0})}))]}
function p1(){let e=document.getElementById(im)
;e?.contains(document.activeElement)?sm():e?.checkVisibility()?e.querySelector(`input`)?.focus():oe(am)
}
function m1({name:e,nth:t},n,r){let i={commands:r.showCommands,write:c1,part:h1}
;if(i[e])return i[e](),!0;if(e===`nth`&&t){let e=n.lists.near(t,!0)
;return e&&n.choose(e),e!==void 0}let a=l1(n,r).find(({key:t})=>t===e)
;return a?.run(),a!==void 0}
function h1(){let e=[document.querySelector(`.line.here`)?`.line.here`:`#ready`,`.roll`,`#write`,`.side button, .side input`].map(e=>document.querySelector(e)).filter(e=>e?.checkVisibility())
;e[(e.findIndex(e=>e?.closest(`aside, .roll, .composer`)?.contains(document.activeElement))+1)%e.length]?.focus()
}
function g1({desk:e}){let{value:t}=e.newMessage
;return t?F(_a,{recipient:t,onStarted:t=>e.showAssigned(t),onClose:()=>e.newMessage.value=null}):null}
function _1({desk:e}){return e.trouble.value?F(`p`,{class:`toast`,role:`alert`,children:[e.trouble.value,F(I,{bare:!0,small:!0,icon:q,iconLabel:J(`trouble.close`),onClick:()=>e.trouble.value=``})]}):null}
function e0({one:e}){let{nick:t,contact:n,data:r}=e.facts.value
,{name:i}=e
,a=Object.entries(n).filter(([e,n])=>e!==`name`||n!==t)
;return F(`section`,{class:`contact-section`,children:[F(`div`,{class:`row who`,children:[F(pi,{name:i,class:`big`}),F(`div`,{class:`grow`,children:[F(`h2`,{dir:`auto`,children:i}),F(t0,{facts:e.facts.value})]})]}),F(`dl`,{class:`facts`,children:[...a,...Object.entries(r)].map(([e,t])=>F(mo,{name:e,value:t},e))})]})}
function t0({facts:{identity:e,link:t}}){let n=e!==``||t?.verified
;return F(`p`,{class:`small-text soft row`,children:[n?F(hi,{size:`small`,class:`proved`}):F(_i,{size:`small`}),F(`span`,{class:`cut`,children:e?J(`person.proved`,{identity:j(e)}):J(n?`person.verified`:`person.said`)})]})}
function n0({desk:t,one:n}){let{link:r,nick:i,unit:a,contact:o,data:s,phase:c,channel:l,invitedAs:u,isClosed:d,inbox:f}=n.facts.value
,{session:p}=n
,m=n.through!==``
,g=m||!e.value?p:``
,_=lo(r?.contact_id??p,g,`${r?.seq} ${f?.assignee} ${c===`reading`}`)
,v=r?.previous
,{value:y}=_.profile.data
,b=l!==``&&!y&&!!_.profile.problem.value
,{data:ee}=mr(async()=>b?co(p):null,`${p} ${b}`)
,x=ee.value?.address
,S=x?[{kind:`channel`,scope:l,value:x,verified:!1}]:[]
,C={name:y?.attributes.name??i,identifiers:y?.identifiers??S,channel:l}
;return F(po,{contact:_,conversation:{session:p,name:n.name,unit:a,attributes:o,revision:JSON.stringify([r?.seq,_.profile.data.value?.version,s])},status:F(t0,{facts:n.facts.value}),actions:F(ga,{recipient:C,onOpen:e=>t.newMessage.value=e}),rareActions:!u&&(c!==`reading`||e.value)&&F(ua,{session:p,name:n.name,isOnChannel:l!==``,revision:d}),readOnly:!m&&!e.value,selected:n.past.value?.session,onOpen:e=>{g?n.past.value=e:t.choose(e.session)
},children:[x&&F(mo,{name:`channel`,value:na(x)}),Object.entries(s).map(([e,t])=>F(mo,{name:e,value:t},e)),v&&F(fo,{label:J(`person.previous`),children:[h(v.agent),`, `,or(v.at)]})]})}
function r0({one:e}){let{here:t,me:n,consults:r}=e.facts.value
,i=[...t.values()].filter(({role:e})=>e!==`flow`)
;if(i.length===0)return null;let a=({role:t,nick:n})=>t===`customer`?N(n,e.session):n??``
;return F(`section`,{children:[F(`h2`,{children:J(`people.title`)}),F(`ul`,{class:`people`,children:[i.map(t=>F(`li`,{class:i0(t)?`unseen-by-customer`:``,children:[F(pi,{name:a(t),highlighted:t.party===n,...t.role===`bot`?{icon:ir}:{}}),F(`span`,{class:`grow cut`,dir:`auto`,children:t.party===n?J(`people.you`):a(t)}),F(`span`,{class:`small-text soft`,children:a0(t,e)}),X(e.facts.value)&&r.filter(({agent:e})=>e===t.agent).map(t=>F(_u,{one:e,consult:t},t.consult))]},t.party)),r.filter(({agent:e})=>!e).map(t=>F(ed,{one:e,consult:t},`invitation ${t.consult}`))]})]})}
var i0=({audience:e=`all`})=>e!==`all`
;function a0(e,t){if(e.away)return J(`people.away`);if(t.model.typists.value.has(e.party))return J(`people.writes`);let n=t.facts.value.consults.find(({agent:t})=>t===e.agent)
;return n?J(`people.${n.mode}`):e.audience===`supervisors`?J(`people.watches`):i0(e)?J(`people.coaches`):e.role===`customer`?J(`people.customer`):e.party===t.facts.value.me?J(`people.youAnswer`):J(e.role===`bot`?`people.bot`:`people.answers`)}
function o0({desk:e,one:t,isOpen:n,onClose:r}){let{phase:i,isClosed:a,service:o}=t.facts.value
;return F(`aside`,{tabIndex:0,class:`side ${n?`open`:``}`,"aria-label":J(`person.title`),children:[F(I,{bare:!0,small:!0,class:`fold`,icon:q,iconLabel:J(`person.close`),onClick:r}),v()&&i!==`taking`&&o?F(n0,{desk:e,one:t}):F(B,{children:[F(e0,{one:t}),!v()&&F(ep,{one:t},t.session)]}),i===`open`&&L(o)?.assist&&F(nf,{one:t}),!a&&F(r0,{one:t}),(!e.isActive(t.session)||$.value===`all`)&&!e.only&&F(gf,{one:t})]})}
var s0=()=>new URLSearchParams(location.hash.slice(1)).get(`session`)?.trim().toLowerCase()||null
,c0=U(s0())
;addEventListener(`hashchange`,()=>c0.value=s0());
function l0({desk:e,session:t}){W(()=>_t(()=>e.socket.lastReceivedAt),[e]);
let n=R(!1)
,{value:r}=e.current
,i=e.offers.value.find(e=>e.session===t)
;return F(`div`,{class:`staff desk embedded`,children:[F(`main`,{children:[r&&!i?F(`div`,{class:`panel`,"data-phase":r.facts.value.phase,"data-session":t,children:[F(f_,{desk:e,one:r,onPerson:()=>n.value=!n.value}),F(o0,{desk:e,one:r,isOpen:n.value,onClose:()=>n.value=!1})]}):F(`section`,{class:`sheet wide`,"aria-label":J(`empty.title`),children:F(`div`,{class:`empty`,children:i?F(`ul`,{"aria-label":J(`offer.title`),children:F(lc,{offer:i,rings:!0,onAccept:()=>e.accept(i),onDecline:()=>e.decline(i)})}):F(`p`,{role:`status`,children:J(`embedded.notYours`)})})}),F(_1,{desk:e})]}),F(g1,{desk:e}),F(`footer`,{class:`status ${nr.value?``:`lost`}`,children:[F(`h1`,{class:`unseen`,children:`Holdfast`}),F(`span`,{class:`grow`}),F(dt,{state:e.socket.state.value})]})]})}
var u0=50
,d0=20
;async function f0(e,t){let n={entries:[],cursor:``,partial:!1}
;for(let r=0
,i=0
;r<t&&i<t*d0;i+=1){let t=await O(`GET /v1/inbox`,{query:{...e,cursor:n.cursor,limit:u0}}).catch(e=>{if(!(e instanceof pn&&e.details.field===`view`))throw e})
;if(!t||(n.entries.push(...t.entries),n.partial||=t.partial,n.cursor=t.cursor??``,!n.cursor))break;t.entries.length>0&&(r+=1)
}return n}
var p0=class extends si{constructor(e,t=1){let n=t
;super(()=>Promise.all(e.map(e=>f0(e,n)))),this.entries=S(()=>this.data.value?.flatMap(({entries:e})=>e)??[]),this.showMore=()=>{n+=1,this.load()
}
}
}
,m0=5e3
,h0=6e4
,g0=[`pointermove`,`pointerdown`,`keydown`,`focus`]
,_0=Date.now()
;for(let e
 of g0)addEventListener(e,()=>_0=Date.now());
var ev=()=>!document.hidden&&Date.now()-_0<h0
;function tv(e,t){_0=Date.now();
let n=!1
,r=()=>{(n=!ev())||e()
}
,i=()=>{n&&r()
}
,a=setInterval(r,t)
;for(let e
 of g0)addEventListener(e,i);
return()=>{clearInterval(a);
for(let e
 of g0)removeEventListener(e,i)
}}
var nv=[`waiting`,`answered`,`filing`,`finished`]
;function rv({phase:e,since:t}){return e===`done`?`finished`:e===`wrap-up`?`filing`:t||e===`taking`?`waiting`:`answered`}
var iv={waiting:(e,t)=>av(e.since??`~`,t.since??`~`),answered:(e,t)=>av(t.last?.at??``,e.last?.at??``),filing:(e,t)=>av(e.last?.at??``,t.last?.at??``),finished:(e,t)=>av(t.doneAt,e.doneAt)}
,av=(e,t)=>e<t?-1:+(e>t)
;function ov(e){let t=t=>e.filter(({facts:e})=>rv(e)===t).sort((e,n)=>iv[t](e.facts,n.facts)).map(({session:e})=>e)
;return{waiting:t(`waiting`),answered:t(`answered`),filing:t(`filing`),finished:t(`finished`)}}
function sv(e){let t
;return S(()=>{let n=e()
;return t=t&&nv.every(e=>String(n[e])===String(t?.[e]))&&t?t:n})}
function cv(e,t){let n=new Set(nv.flatMap(e=>t[e]))
,r=new Set(nv.flatMap(t=>e[t]))
,i=i=>[...e[i].filter(e=>n.has(e)),...t[i].filter(e=>!r.has(e))]
;return{waiting:i(`waiting`),answered:i(`answered`),filing:i(`filing`),finished:i(`finished`)}}
function lv({desk:e,one:t,brief:n}){let{last:r,since:i,phase:a,customer:o,invitedAs:s,channel:c}=t.facts.value
,{value:l}=t.unread
,{name:u}=t
,d=t.model.typists.value.has(o)
,f=r?.by===t.facts.value.customer
,p=k(()=>r?f?gs(r):_o(r.text):``,[r,f])
,m=e.chosen.value===t.session||a===`done`?``:t.unsent
,h=m||(d?J(`line.writes`):a===`taking`?J(`line.taking`):p)
,g=F(`span`,{class:`last cut ${d?`writes`:``}`,dir:`auto`,children:[m&&F(`b`,{class:`draft`,children:[J(`line.draft`),` `]}),h]})
,_=fc(t.facts.value)
;return F(_p,{desk:e,session:t.session,name:u,channel:c,class:`${n?`brief`:``} ${l?`unread`:``}`,wait:i&&!n?{since:i,isOverdue:_}:null,time:r&&rt(r.at),badges:F(B,{children:[l>0&&F(`span`,{class:`count`,children:[l,F(`span`,{class:`unseen`,children:[` `,J(`line.unread`,{count:l})]})]}),F(da,{channel:c,bare:!0}),_&&F(`span`,{class:`overdue`,children:J(`line.overdue`)}),s&&F(`span`,{class:`invited ${s}`,children:J(`invite.${s}`)}),n&&g]}),children:!n&&g})}
function uv({title:e,class:t,children:n}){return n.length===0?null:F(`section`,{class:t,"aria-label":e,children:[F(`h2`,{children:[F(`b`,{children:e}),` `,n.length]}),F(`ul`,{children:n})]})}
var dv=[`waiting`,`answered`,`filing`]
,fv=8e3
;function pv(e){let t=R(!1)
,n=mt(e.order.peek())
,r=mt(void 0)
,{value:i}=e.order
;n.current=t.value?cv(n.current,i):i;
let a=()=>{clearTimeout(r.current),t.value=!1
}
,o=()=>{clearTimeout(r.current),r.current=setTimeout(a,fv),t.value=!0
}
;W(()=>a,[]);
let s={onPointerMove:o,onPointerLeave:a,onFocusIn:o,onFocusOut:a}
;return{order:n.current,handlers:s}}
var mv=(e,t)=>t.flatMap(t=>e.conversations.value.get(t)??[])
;function hv({session:e,name:t,facts:n}){let{service:r,queue:i,channel:a,assigned:o,tags:s,overdue:c,phase:l}=n.value
,u=l===`done`?`closed`:l===`wrap-up`?`wrap_up`:`active`
;return{...ip,session:e,nick:t,service:r,queue:i,status:u,channel:a||null,agent:o||null,tags:[...s],overdue:!!c}}
function gv({desk:e,part:t,chats:n}){return F(uv,{class:t,title:J(`list.${t}`),children:n.map(n=>F(lv,{desk:e,one:n,brief:t!==`waiting`},n.session))})}
function _v({desk:e,calm:{order:t,handlers:n}}){let r=dv.flatMap(n=>mv(e,t[n])).map(hv)
;return P(()=>{e.lists.liveRows.value=r
}),F(`div`,{class:`live-chats`,...n,children:dv.map(n=>F(gv,{desk:e,part:n,chats:mv(e,t[n])},n))})}
var ey=z(async()=>(await y(async()=>{let{default:e}=await import(`./review-Review.js`)
;return{default:e}},__vite__mapDeps([27,1,2,28]),import.meta.url)).default)
,ty=50
;function ny(e,{agent:t=``,queue:n=``}){return{mine:[{view:e,agent:t}],team:[{view:`waiting`,queue:n},{view:`unattended`,queue:n}],open:[{view:e,agent:t,queue:n}],snoozed:[{view:`parked`,agent:t}],follow_up:[{view:e}]}[e]}
function ry(e,t,n){let r=ny(t,G.value)
,i=k(()=>n?e.lists.mine:new p0(r),[JSON.stringify(r)])
,a=s(()=>ld(e)[t]).value
,o=()=>n||e.bulk.selected.peek().length>0||void i.load()
;return W(()=>(i.load(),n?void 0:()=>i.cancel()),[i,n||e.lists.revision.value]),W(()=>{let e=t===`follow_up`||!a||i.entries.peek().length===0
;i.data.peek()&&(ev()||e&&!document.hidden)&&o()
},[a]),W(()=>tv(o,m0),[i]),i}
function iy({desk:t,view:n,calm:{order:r,handlers:i}}){let{value:a}=G
,o=n===`mine`&&(a.agent??t.agent)===t.agent
,s=ry(t,n,o)
,c=function(e){let t=mt(void 0)
,{value:n}=e.lists.assigned
;return t.current=[...n,t.current].find(t=>t?.mentioned&&t.session===e.chosen.value),t.current?[t.current,...n]:n}(t)
,l=R(ty)
,u=e=>fp(e,a)
,d=n===`open`&&e.value?t.board.value:null
,f=d?cp(d).filter(u):[]
,p=[...f.slice(0,l.value),...o?c:s.entries.value]
,m=dv.flatMap(e=>r[e])
,h=hp(function(e,t){let n=mt(t)
,r=[...t]
;return n.current.forEach((t,n)=>{e.bulk.selected.value.includes(t.session)&&!e.isActive(t.session)&&!r.some(({session:e})=>e===t.session)&&r.splice(n,0,t)
}),n.current=r,r}(t,p).filter(e=>u(e)&&!m.includes(e.session)),o)
,g=h.flatMap(([,e])=>e)
,_=mv(t,o?r.finished:[]).filter(e=>u(hv(e))&&!g.some(({session:t})=>t===e.session))
,v=[...g,..._.map(hv)]
;P(()=>{t.lists.viewRows.value=v
});
let y=(o||!!d)&&mv(t,m).some(e=>u(hv(e)))
,b=f.length>l.value||s.data.value?.some(({cursor:e})=>e)
,ee=()=>{l.value+=ty,s.showMore()
}
;return F(`div`,{class:`scroll`,...i,children:[h.map(([e,n])=>F(uv,{class:`entries`,title:Q(`group.${e}`),children:n.map(e=>F(rm,{desk:t,entry:e},e.session))},e)),b&&F(I,{bare:!0,small:!0,class:`more`,onClick:ee,children:Q(`more`)}),F(gv,{desk:t,part:`finished`,chats:_}),F(ay,{listing:s,view:n,isEmpty:v.length===0&&!b&&!y,omitted:d?d.more.waiting+d.more.open:0}),n===`follow_up`&&F(ey,{})]})}
function ay({listing:e,view:t,isEmpty:n,omitted:r}){let[i,a]=[e.data.value,e.problem.value]
;if(a)return F(ui,{text:dn()?cn(a):``});let o=[n&&Q(i?dp(G.value)?`empty.filtered`:`empty.${t}`:`loading`),i?.some(({partial:e})=>e)&&Q(`partial`),r>0&&Q(`omitted`,{count:r})]
;return F(`p`,{class:`remarks`,"aria-live":`polite`,children:o.filter(Boolean).join(` `)})}
var oy=[`late`,`overdue`,`waiting`,`active`,`wrap_up`,`open`]
;function sy(){let{queues:t=[],services:n=[],channels:r=[],agents:i=[],units:a=[]}=M.value??{}
,o=$.value!==`mine`||e.value
;return{state:oy.map(e=>({value:e,label:Q(`status.${e}`,{time:ti(hn.value)})})),queue:t.map(({queue:e})=>({value:e,label:K(e)})),service:n.map(({service:e})=>({value:e,label:w(e)})),channel:[{value:`web`,label:Q(`filter.web`)},...r.map(({channel:e})=>({value:e,label:rr(e)}))],agent:o?i.map(e=>({value:e.agent,label:en(e)})):[],unit:a.map(({unit:e,title:t})=>({value:e,label:t||e}))}}
function cy(){let[e,t]=[G.value,sy()]
,n=e.text??``
,r=()=>c({...rd(`all`),q:n.trim()},{step:!0})
;return F(B,{children:[F(`div`,{class:`find`,role:`search`,children:[F(oi,{}),F(`input`,{type:`search`,dir:`auto`,"aria-label":Q(`search`),placeholder:Q(`search`),value:n,onInput:({currentTarget:e})=>c({text:e.value}),onKeyDown:e=>e.key===`Enter`&&!e.isComposing&&r()}),F(E,{label:Q(`filter`),icon:pr,class:`bare`,form:!0,lazy:!0,children:F(`form`,{children:up.filter(e=>t[e].length>1).map(n=>n===`agent`&&D.value?F(gi,{label:Q(`filter.agent`),choices:t.agent,chosen:h(e[n]??``),onChange:e=>c({agent:e})},n):F(g,{label:Q(`filter.${n}`),emptyLabel:Q(`filter.any`),choices:t[n],value:e[n]??``,onChange:({currentTarget:e})=>c({[n]:e.value})},n))})})]}),F(`div`,{class:`chips`,children:[up.filter(t=>e[t]).map(n=>{let r=t[n].find(({value:t})=>t===e[n])?.label??(n===`agent`?h:String)(e[n]??``)
;return F(`button`,{type:`button`,class:`chip`,"aria-label":Q(`filter.remove`,{label:r}),onClick:()=>c({[n]:``}),children:[r,F(q,{size:`small`})]},n)}),n!==``&&F(I,{small:!0,icon:oi,onClick:r,children:Q(`search.all`)})]})]})}
function ly({desk:e,onCommands:t}){let n=$.value===`contacts`?`mine`:$.value
;P(()=>e.bulk.clear(),[n]);
let{value:r}=e.offers
,i=pv(e)
;return F(`aside`,{class:`lines`,"aria-label":J(`list.title`),children:[F(`h1`,{class:`unseen`,children:J(`list.title`)}),F(o1,{desk:e,onCommands:t}),F(`p`,{class:`unseen`,role:`alert`,children:r[0]&&cc(r[0],`notify.offer`)}),F(uy,{desk:e}),F(ud,{desk:e}),F(s1,{desk:e}),F(dy,{desk:e}),F(`ul`,{class:`offers`,"aria-label":J(`offer.title`),children:r.map((t,n)=>F(lc,{offer:t,rings:n===0,onAccept:()=>e.accept(t),onDecline:()=>e.decline(t)},t.reservation))}),F(_v,{desk:e,calm:i}),n===`all`?F(pf,{desk:e}):F(B,{children:[F(cy,{}),F(iy,{desk:e,view:n,calm:i},n)]}),F(uf,{desk:e})]})}
function uy({desk:e}){let t=[...e.held.value.filter(({facts:e})=>fc(e.value)).map(({name:e})=>J(`sheet.overdue`,{name:j(e)})),...e.lists.unread.value.map(({nick:e,session:t})=>J(`notify.reply`,{name:j(N(e,t))}))]
;return F(`p`,{class:`unseen`,"aria-live":`assertive`,children:t.join(` `)})}
function dy({desk:e}){let t=({model:e})=>e.outbox.value.some(({state:e,frame:t})=>e===`refused`&&t.kind!==`read`)||e.files?.uploads.value.some(({error:e})=>e)
,n=[...e.conversations.value.values()].filter(n=>!n.isHeld&&n!==e.current.value&&t(n))
;return F(`div`,{class:`rejected`,"aria-live":`assertive`,children:n.map(({session:t,name:n})=>F(I,{small:!0,icon:tt,onClick:()=>e.choose(t),children:F(`span`,{class:`cut`,children:J(`list.rejected`,{name:j(n)})})},t))})}
var fy=2
,py=({frame:e})=>e.op===`send`||e.op===`note`
;function my({desk:e}){let{value:t}=e.own
,n=t?.load??t?.busy??0
,r=t?.work?.map(({work:e,weight:t})=>`${j(e)} (${t})`).join(`, `)
,i=[...e.conversations.value.values()].reduce((e,{model:t})=>e+t.outbox.value.filter(py).length,0)
,a=[...e.board.value?.queues??[]].sort((e,t)=>t.waiting-e.waiting).slice(0,fy)
;return F(B,{children:[t&&F(`span`,{children:[F(`b`,{children:n}),` `,J(n===t.busy?`status.room`:`status.load`,{capacity:t.capacity??0})]}),r&&F(`span`,{class:`cut`,children:J(`status.external`,{names:r})}),a.map(({queue:e,waiting:t,longest_since:n})=>F(`span`,{children:[K(e),`:`,` `,t?J(`status.line`,{count:t,time:n?an(ri(n)):``}):J(`status.nobody`)]},e)),!nr.value&&F(B,{children:[i>0&&F(`span`,{children:J(`status.unsent`,{count:i})}),F(`button`,{type:`button`,class:`keys`,onClick:()=>e.socket.probe(),children:J(`status.try`)})]}),gl.value&&pu.value!==`off`&&F(`span`,{class:`mute`,children:J(`status.mute`)})]})}
function hy({desk:e}){let t=e.own.value?.state===`ready`
,n=e.lists.listed.value.length>0||Object.values(ld(e)).some(Boolean)
,r=e.board.value?.queues.reduce((e,{waiting:t})=>e+t,0)
,[i]=e.offers.value
;return i?F(`section`,{class:`sheet wide`,"aria-label":J(`empty.title`),children:F(`div`,{class:`empty`,children:[F(_y,{}),F(`h2`,{children:cc(i,`title.offer`)}),F(`p`,{children:J(`empty.offer`,{key:Y(`accept`)})})]})}):F(`section`,{class:`sheet wide`,"aria-label":J(`empty.title`),children:F(`div`,{class:`empty`,children:[F(_y,{}),F(`h2`,{children:r?J(`empty.queued`,{count:r}):J(n||r===void 0?`empty.some`:`empty.nobody`)}),F(`p`,{children:J(t?`empty.ready`:`empty.notReady`)}),!t&&e.own.value&&F(I,{primary:!0,onClick:()=>{mu(),e.go(`ready`)
},children:J(`own.go`)})]})})}
function gy({desk:e,session:t}){let{value:n}=e.visits.reading
,r=n?.problem.value
,i=e.lists.entryOf(t)
,a=i?.readable===!1
,o=r?.code===`session_erased`?`erased`:`gone`
,s=i?N(i.nick,t):Q(`conversation`)
;return F(`section`,{class:`sheet wide`,"aria-label":s,children:[F(`header`,{children:[F(rg,{desk:e}),F(`h2`,{class:`cut`,dir:`auto`,children:s})]}),F(`div`,{class:`empty`,children:[F(`p`,{role:`status`,children:Q(a?`unreadable`:r||!n?o:`loading`)}),a&&F(I,{primary:!0,disabled:e.pulling.value.has(t),onClick:()=>void e.pull(t),children:Q(`take`)})]})]})}
var _y=()=>F(`svg`,{class:`kelp`,viewBox:`0 0 320 190`,width:`320`,height:`190`,"aria-hidden":`true`,children:[F(`path`,{class:`sea`,d:`M20 20c20 0 20 5 40 5s20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5`}),F(`path`,{class:`leaf`,d:`M159 121Q154 110 142 105Q148 117 159 121zM161 109Q172 109 182 98Q168 99 161 109zM163 96Q158 85 145 79Q151 92 163 96zM165 82Q177 81 186 70Q172 72 165 82zM165 67Q159 57 146 53Q154 65 165 67zM164 51Q175 48 182 35Q169 40 164 51zM161 33Q163 22 155 11Q154 25 161 33zM135 127Q126 122 116 127Q126 132 135 127zM125 111Q133 105 134 93Q125 100 125 111zM118 93Q111 85 99 85Q107 94 118 93zM115 73Q126 72 131 61Q120 64 115 73zM117 53Q124 45 121 34Q114 43 117 53zM186 128Q188 119 180 110Q178 122 186 128zM194 114Q204 117 214 109Q202 107 194 114zM199 97Q196 87 185 82Q189 94 199 97zM201 79Q211 78 216 67Q205 70 201 79zM198 60Q202 51 195 42Q192 53 198 60z`}),F(`path`,{class:`rock`,d:`M108 186c-3-15 18-26 50-26 34 0 57 10 54 26z`}),F(`path`,{class:`stem`,d:`M160 150C150 118 176 86 160 30M160 150C128 128 108 92 118 50M160 150C196 130 206 96 198 58`}),F(`path`,{class:`stem`,d:`M160 150C156 160 136 156 126 172M160 150C160 162 148 162 145 178M160 150C164 160 184 156 194 172M160 150C160 162 172 162 175 178M160 150C161 162 159 168 160 180`})]})
,e2=5e3
,t2=U(!1)
,n2=S(()=>!D.value||t2.value||$.value===`open`||$.value===`all`)
,r2=!1
;function i2(e){r2=e.send({op:`follow`,what:`board`})
}
var a2=e=>n2.subscribe(()=>o2(e))
;function o2(e){r2||e.state.peek()!==`connected`||e.send({op:`follow`,what:`board`,parts:n2.peek()?[`queues`,`waiting`,`open`]:[`queues`]})
}
var s2
;async function c2(){let{services:e,revision:t}=M.peek()??{}
;if(!e?.some(ge)||t&&t===s2)return;let n=await O(`GET /v1/workbins`,{query:D.peek()?{agents:`none`}:{}}).catch(()=>null)
;n&&([gr.value,s2]=[n.workbins,t])
}
async function l2({socket:e,lists:t,board:n}){r2=!1;
let r=D.peek()&&n.peek()!==null
;r&&(o2(e),await gt(Math.random()*e2),e.state.peek()!==`connected`)||(await se(),r||o2(e),await c2(),t.refresh(r?[0]:void 0))
}
function u2(e,t){let n=new Set([...M.peek()?.queues??[],...e.peek()?.queues??[]].map(({queue:e})=>e))
;t.queues.some(({queue:e})=>!n.has(e))&&se(),e.value=t
}
var d2=({session:e},t)=>({path:{session:e},body:{id:_n(),...t}})
,f2=async e=>(await V(`POST /v1/sessions/{session}/pull`,d2(e,e.agent?{from:e.agent}:{})),Q(`done.taken`))
;async function p2({session:e,status:t,agent:n,readable:r}){if(!r||t===`follow_up`)return;let i=await O(`GET /v1/inbox/{session}`,{path:{session:e}})
;if((i.status===`active`||i.inbox&&i.agent)&&i.agent!==n)throw new m2(Q(`failed.taken`,{name:j(h(i.agent??``))}));if(t===`parked`&&(i.status===`waiting`||i.status===`open`))throw new m2(Q(`failed.woken`))}
var m2=class extends Error{}
;async function h2(e,t,n){let r=n?{due:new Date(rn.now()+n).toISOString()}:null
,i=e.status===`parked`?await i4(e):r
;if(!i)return!1;try{return await V(`POST /v1/sessions/{session}/park`,d2(e,{...i,workbin:`agent:${t}`})),!0}catch(e){if(e instanceof pn&&e.code===`not_async`)return!1;throw e}}
var g2=({target:e,label:t},n)=>async r=>{let i=j(t)
;return await p2(r),`agent`in e&&!r.inbox&&await h2(r,e.agent,n)?Q(`done.moved`,{name:i}):(await V(`POST /v1/sessions/{session}/transfer`,d2(r,e)),Q(`agent`in e?r.inbox?`done.assigned`:`done.offered`:`done.transferred`,{name:i}))}
,_2=e=>async t=>(await V(`POST /v1/sessions/{session}/tags`,d2(t,{add:[e]})),Q(`done.tagged`,{name:x(e)}))
,e4=e=>async t=>t.status===`follow_up`?(await V(`POST /v1/follow-ups/{session}/dismiss`,{path:{session:t.session}}),Q(`done.dismissed`)):(await p2(t),await V(`POST /v1/sessions/{session}/conclude`,d2(t,e?{disposition:e}:{})),Q((await r4(t).catch(()=>null))?.state===`online`?`done.left`:`done.closed`))
,t4=async e=>e.status===`follow_up`?e4(``)(e):(await p2(e),await V(`POST /v1/sessions/{session}/conclude`,d2(e,{spam:!0})),Q(`done.spam`))
,n4=e=>async({session:t})=>e(await O(`GET /v1/inbox/{session}`,{path:{session:t}}))
,r4=({session:e})=>O(`GET /v1/sessions/{session}`,{path:{session:e}})
;async function i4(e){let{seq:t}=await r4(e)
,{parked:n}=await O(`GET /v1/records/{session}`,{path:{session:e.session}})
;return n&&Date.parse(n.due)>rn.now()?{after:t,due:n.due,on_due:n.on_due}:null}
function a4(e){let{code:t}=e
;return t===`not_assigned`||t===`not_in_session`?Q(`failed.notYours`):t===`session_closed`||t===`session_stopped`?Q(`failed.ended`):t===`no_target`?Q(`failed.target`):ur(e)}
var o4=class{constructor(){this.selected=U([]),this.results=U([]),this.total=U(0)
}
get isRunning(){return this.results.value.length<this.total.value}
clear(){this.selected.value=[],this.isRunning||(this.total.value=0)
}
select(e,t){let n=this.selected.value.filter(t=>!e.includes(t))
;this.selected.value=t?[...n,...e]:n
}
async run(e,t){this.results.value=[],this.total.value=e.length;
for(let n
 of e){let e=await t(n).then(e=>({entry:n,isDone:!0,text:e}),e=>({entry:n,isDone:!1,text:e instanceof m2?e.message:cn(e,a4)}))
;this.results.value=[...this.results.value,e],e.isDone&&this.select([n.session],!1)
}}
}
,s4=[`inbox_changed`,`closed`,`parked`,`tags_changed`,`transferred`]
,c4=class{constructor(e,t,n){this.to=U(`all`),this.fresh=U(void 0),this.past=U(null),this.dialog=U(null),this.pinned=U(0),this.reportedSeen=0,this.seen=U(0),this.next=dc,this.session=e,this.store=t.store,this.agent=t.agent,this.source=U(n);
let r=rn.now()
,i=i=>{n!==`record`&&Date.parse(i.at)>=r&&(s4.includes(i.type)&&t.lists?.refresh(),this.next.phase===`open`||this.next.phase===`wrap-up`)&&(this.source.value=`own`),ee(i)&&t.rechecks?.soon(e);
let a=i.type===`message_redacted`&&i.field?this.model.eventList:[i]
;this.next=a.reduce((e,n)=>hc(e,n,t.agent),this.next)
}
;this.model=n===`record`?as(e,{onEvent:i}):t.socket.open(e,{serverStarts:n===`assigned`,onEvent:i});
let a=S(()=>this.model.events.value.length?this.next:dc)
;this.facts=S(()=>n===`record`?{...a.value,phase:`reading`,isClosed:!0}:mc(a.value,this.source.value===`visit`)),A(()=>{if(this.facts.value.phase===`done`)for(let e
 of[`finish`,`result`,`park`])this.draft(e).value=``
}),this.unread=S(()=>this.news().length)
}
get name(){let{nick:e,contact:t}=this.facts.value
;return N(_(e)||t.name,this.session)}
get isHeld(){let{inbox:e,phase:t}=this.facts.value
;return!e&&t!==`reading`}
get through(){let{value:e}=this.facts
;return pc(e)&&(!e.inbox||e.inbox.assignee===this.agent)?this.session:``}
get hasPendingWrites(){return this.model.outbox.value.some(({frame:e})=>e.kind!==`read`)||!!this.model.files?.uploads.value.length}
draft(e){return ni(this.store,`session.${this.session}.draft.${e}`)}
get unsent(){return this.draft(`all`).value.trim()||this.draft(`staff`).value.trim()}
writeAgain(e,{frame:t}){this.to.value=t.audience===`staff`||t.op===`note`?`staff`:`all`;
let n=this.draft(this.to.value)
;n.value=n.value?`${e}
${n.value}`:e,t.content&&(this.draft(`content`).value=JSON.stringify(t.content)),t.reply_to&&(this.draft(`quote`).value=String(t.reply_to))
}
forget(e){let{value:t}=this.model.outbox
;for(let n
 of t)n.frame.op===e&&n.state===`refused`&&this.model.withdraw(n)
}
request(e){this.forget(e.op),this.model.thread.post(e)
}
isPending(e){return this.model.outbox.value.some(({frame:t,state:n})=>t.op===e&&n!==`refused`)}
get hasModel(){return L(this.facts.value.service)?.assist_model===!0}
get canPark(){let{value:e}=this.facts
,t=L(e.service)
;return X(e)&&!!(e.inbox||t?.async||t?.leave_message&&e.data[`system.deferred`])}
park(e={}){this.request({op:`park`,after:this.lastShown,...e})
}
complete({after:e=this.lastShown,...t}={}){this.request({op:`conclude`,...this.facts.peek().inbox&&{after:e},...t})
}
afterSending(e,t,n){let r=this.model.thread.outbox.find(({frame:t})=>t.id===e)
,i=A(()=>{this.model.outbox.value;
let a=this.model.files?.uploads.value??[]
,o=this.model.thread.outbox.find(({frame:t})=>t.id===e)
,s=!o&&!r?.tried||o?.state===`refused`||a.some(({error:e})=>e)
;!s&&(o||a.length>0)||queueMicrotask(()=>{i(),s||this.model.thread.outbox.some(({frame:e,state:n})=>e.op===t&&n!==`refused`)||(t===`park`?this.park({after:n}):this.complete({after:n}))
})
})
}
get lastShown(){return this.model.events.peek().at(-1)?.seq??0}
leave(){this.model.thread.post({op:`leave`,then:`keep`})
}
look(){this.seen.value=this.model.events.value.at(-1)?.seq??0;
let{here:e,me:t,phase:n}=this.facts.peek()
;e.has(t)&&n!==`reading`&&this.model.markRead()
}
async markSeen(){let{inbox:e,mention:t,isClosed:n}=this.facts.peek()
,r=this.lastShown
;return!(e?.unread&&e.assignee===this.agent&&!n||t)||r<=this.reportedSeen?!1:(await O(`POST /v1/sessions/{session}/seen`,{path:{session:this.session},body:{id:_n(),after:r}}),this.reportedSeen=r,!0)}
open(){this.fresh.value=this.news().at(-1)
}
news(){let{customer:e,read:t,consults:n}=this.facts.value
,r=Math.max(t,this.seen.value)
,{value:i}=this.model.events
,a=[]
;for(let t=i.length-1
;t>=0;--t){let o=i[t]
;if(!o||o.seq<=r)break;let s=n.some(({consult:e})=>e<o.seq)&&o.audience===`staff`
;(o.type===`attachment_pending`||ms(o)!==null&&!(`attachment`in o))&&(o.by===e||s&&!this.model.isMine(o.by))&&a.push(o.seq)
}return a}
}
,l4=[200,1500]
,u4=3e4
,d4=4
,f4=class{constructor(e){this.mine=new p0([{view:`mine`}],d4),this.assigned=S(()=>this.mine.entries.value.filter(e=>!this.desk.isActive(e.session)&&(e.mentioned||!ap(e)))),this.unread=S(()=>this.assigned.value.filter(e=>op(e,this.desk.agent))),this.liveRows=U([]),this.viewRows=U([]),this.listed=S(()=>{let e=new Set(this.liveRows.value.map(({session:e})=>e))
;return[...this.liveRows.value,...this.viewRows.value.filter(({session:t})=>!e.has(t))]}),this.revision=U(0),this.refreshes=[],this.chosenRow=0,this.desk=e
}
start(){let e=tv(()=>void this.mine.load(),u4)
,t=this.desk.chosen.subscribe(e=>{let t=this.listed.peek().findIndex(({session:t})=>t===e)
;this.chosenRow=Math.max(0,t)
})
;return()=>{e(),t();
for(let e
 of this.refreshes)clearTimeout(e);
this.mine.cancel()
}}
refresh(e=l4){if(this.desk.only)return;for(let e
 of this.refreshes)clearTimeout(e);
let t=()=>{this.revision.value+=1,this.mine.load()
}
;this.refreshes=e.map(e=>setTimeout(t,e))
}
entryOf(e){return[...this.listed.value,...this.mine.entries.value].find(t=>t.session===e)}
near(e,t=!1){let n=this.listed.value.map(({session:e})=>e)
,r=n.indexOf(this.desk.chosen.value??``)
,i=r<0?this.chosenRow+Math.min(0,e):r+e
;return t?n[e-1]:n[(i+n.length)%n.length]}
}
,p4=2e3
,m4=class{constructor(){this.all=U([]),this.told=new Set
}
add(e){this.told.add(e.reservation);
let t=this.all.value.find(({reservation:t})=>t===e.reservation)
,n=[...this.without(e.reservation),{...e,heard:t?.heard??rn.now()}]
;this.all.value=n.sort((e,t)=>Date.parse(e.deadline)-Date.parse(t.deadline)),setTimeout(()=>this.end(e.reservation),Date.parse(e.deadline)-rn.now()+p4)
}
end(e){this.all.value.some(t=>t.reservation===e)&&(this.all.value=this.without(e))
}
proveAgain(){this.told=new Set,setTimeout(()=>{this.all.value=this.all.value.filter(({reservation:e})=>this.told.has(e))
},p4)
}
without(e){return this.all.value.filter(t=>t.reservation!==e)}
}
,h4=300
;function g4(e){return A(()=>{let{value:t}=e.current
;if(!t||!ul.value||e.socket.state.value!==`connected`)return;t.model.events.value;
let n=setTimeout(async()=>{t.look(),await t.markSeen().catch(()=>!1)&&e.lists.refresh()
},h4)
;return()=>clearTimeout(n)})}
var _4=500
,e3=20
,t3=6e4
,n3=6e5
;async function r3(e){let t={session:e.session}
;try{for(let n=0
,r=0
;n<e3;n+=1){let{events:n,more:i,next:a}=await O(`GET /v1/sessions/{session}/events`,{path:t,query:{from:r,limit:_4,wait:0}})
;if(e instanceof hr&&e.showStored(n.filter(e=>`masked`in e)),!i)break;r=a
}return!1}catch(e){return ct(e)}}
var i3=class{constructor(e){this.allAt=Date.now(),this.desk=e
}
start(){return tv(()=>{this.allFinished(),C()
},n3)}
async now(e){let t=this.desk.conversations.peek().get(e)
;t&&t.source.peek()!==`record`&&!pc(t.facts.peek())&&await r3(t.model)&&it(e)
}
soon(e){setTimeout(()=>void this.now(e),a)
}
allFinished(){if(!(Date.now()-this.allAt<t3)){this.allAt=Date.now();
for(let e
 of this.desk.order.peek().finished)this.now(e)
}}
}
,a3=6048e5
,o3=3e4
;function s3(e,t){setTimeout(()=>{let n=e.get(`seen`)??{}
,r=Date.now()
;for(let e
 of t())n[e]=r;
for(let t
 of e.keys(`session.`)){let i=t.split(`.`)[1]??``
;n[i]??=r,r-n[i]>a3&&e.remove(t)
}let i=new Set(e.keys(`session.`).map(e=>e.split(`.`)[1]))
;e.set(`seen`,Object.fromEntries(Object.entries(n).filter(([e])=>i.has(e))))
},o3)
}
var c3=3e3
,l3=class{constructor(e){this.reading=U(null),this.released=new Set,this.idle=new Set,this.desk=e
}
start(){let{desk:e}=this
;for(let t
 of e.store.keys(`session.`)){let[,n,r]=t.split(`.`)
;n&&r===`out`&&e.open(n,`visit`)
}let t=setInterval(()=>this.releaseIdle(),c3)
,n=e.chosen.subscribe(()=>this.load())
;return()=>{clearInterval(t),n(),this.reading.peek()?.cancel()
}}
load(){let{desk:e}=this
,t=e.chosen.peek()??``
,n=e.conversations.peek().get(t)?.source.peek()
,r=t&&(n?n===`record`:e.lists.entryOf(t)?.readable!==!1)
;this.reading.peek()?.cancel(),this.reading.value=r?new si(()=>this.read(t)):null,this.reading.peek()?.load()
}
async read(e){let{desk:t}=this
,n=await O(`GET /v1/inbox/{session}`,{path:{session:e}}).catch(t=>{if(t instanceof pn&&t.retryable)throw t;ct(t)&&it(e)
})
;t.chosen.peek()!==e||t.only&&!n?.inbox||(n&&n.status!==`closed`&&n.status!==`follow_up`?t.open(e,`visit`):this.showRecord(e,await ls(e)))
}
showRecord(e,t){let{model:n,source:r}=this.desk.open(e,`record`)
;if(r.peek()===`record`){n.thread.seq>0&&n instanceof hr&&n.showStored(t);
for(let e
 of t)n.receive({event:e});
n.flush()
}}
releaseIdle(){let{desk:e,idle:t}=this
;for(let{session:n,isHeld:r,hasPendingWrites:i}
of e.conversations.peek().values())r||i||n===e.chosen.peek()?t.delete(n):t.delete(n)?this.release(n):t.add(n)
}
release(e){let{store:t}=this.desk
,n=t.keys(`session.${e}.`).filter(e=>!e.endsWith(`.seq`)).map(e=>[e,t.get(e)])
;this.desk.close(e),this.released.add(e);
for(let[e,r]
of n)t.set(e,r)
}
}
,u3=10
,d3=3e3
,f3=class{constructor(e,t=null){this.conversations=U(new Map),this.own=U(null),this.wanted=U(null),this.board=U(null),this.trouble=U(``),this.chosen=S(()=>this.only??G.value.open?.toLowerCase()??null),this.current=S(()=>$.value===`contacts`?null:this.conversations.value.get(this.chosen.value??``)??null),this.held=S(()=>[...this.conversations.value.values()].filter(({isHeld:e})=>e)),this.offered=new m4,this.offers=this.offered.all,this.lists=new f4(this),this.bulk=new o4,this.visits=new l3(this),this.newMessage=U(null),this.pulling=U(new Set),this.since=Date.now(),this.rechecks=new i3(this),this.ends=[],this.chosenFrom=!1,this.only=t,this.agent=e.agent,this.store=new sn(`localStorage`,`holdfast.desk.${e.agent}.`),this.tab=new sn(`sessionStorage`,`holdfast.desk.${e.agent}.`),this.socket=new ea(e,{store:this.store,onFrame:e=>this.receive(e),onConnect:()=>this.onConnect()}),this.order=sv(()=>ov(this.held.value.map(({session:e,facts:t})=>({session:e,facts:t.value}))));
for(let e
 of this.tab.get(`finished`)??[])this.open(e,`own`);
this.ends.push(A(()=>this.keepFinished(this.order.value.finished)),g4(this),ie(e=>this.closeErased(e)),ul.subscribe(e=>void(e&&this.rechecks.allFinished())),A(()=>{ul.value&&ot(()=>this.current.value?.unread.value&&this.current.value.open())
}))
}
start(){this.ends.push(this.visits.start(),this.rechecks.start(),a2(this.socket)),this.socket.start(),this.only||this.ends.push(this.lists.start()),this.ends.push(this.chosen.subscribe(e=>void(e&&se()))),s3(this.store,()=>this.conversations.value.keys())
}
stop(){for(let e
 of this.ends)e();
this.socket.stop()
}
time(){return rn.now()}
get isSettled(){return Date.now()-this.since>d3}
get isServing(){let{value:e}=this.own
;return e?.state!==`not_ready`||e.busy>0||this.wanted.value===`ready`}
get wantsToWrite(){return this.chosenFrom!==!1&&(this.chosenFrom===fl||document.activeElement===document.body)}
choose(e,t=!0){this.chosenFrom=t&&!nd()&&fl;
let n=this.current.peek()
;lt(()=>{let n={open:e??``,...t&&{item:``},...t&&$.peek()===`contacts`&&{view:``}}
;this.only||c(n,{step:t&&e!==this.chosen.peek()}),this.current.value?.open()
}),n&&n.session!==e&&this.closeIfParked(n),e&&t&&this.rechecks.now(e)
}
isActive(e){let t=this.conversations.value.get(e)
;return!!t?.isHeld&&pc(t.facts.value)}
async pull(e,t){if(this.pulling.value.has(e))return;this.pulling.value=new Set(this.pulling.value).add(e);
let n=this.chosen.peek()
;try{await V(`POST /v1/sessions/{session}/pull`,{path:{session:e},body:{id:_n(),...t&&{from:t}}}),this.showAssigned(e,n)
}catch(e){this.trouble.value=cn(e)
}finally{this.pulling.value=new Set([...this.pulling.value].filter(t=>t!==e)),this.lists.refresh()
}}
showAssigned(e,t=this.chosen.peek()){this.open(e,`own`),t===this.chosen.peek()&&this.choose(e),this.lists.refresh()
}
chooseLiveChat(e=nv.flatMap(e=>this.order.value[e])[0]){e&&!this.chosen.value&&$.value===`mine`&&!nd()&&this.choose(e,!1)
}
accept({reservation:e,session:t}){this.offered.end(e);
let{model:n}=this.open(t,`assigned`)
;this.choose(t),n.thread.post({op:`accept`,reservation:e,id:`accept-${e}`})
}
decline({reservation:e,session:t}){this.socket.send({op:`decline`,session:t,reservation:e,id:`decline-${e}`})&&this.offered.end(e)
}
async go(e,t=``){let n={id:_n(),state:e,...t?{reason:t}:{}}
;this.wanted.value=e;
try{await V(`POST /v1/agents/me/state`,{body:n})
}catch(e){e instanceof pn&&(this.trouble.value=ur(e.details))
}finally{this.wanted.value=null
}}
close(e,t=!1){let n=new Map(this.conversations.value)
;n.get(e)?.source.peek()===`record`&&n.get(e)?.model.dispose(),n.delete(e),lt(()=>{this.conversations.value=n,this.chosen.value!==e||t||(this.choose(null,!1),this.chooseLiveChat())
}),this.socket.close(e)
}
closeErased(e){this.conversations.peek().has(e)&&(this.close(e,!0),this.chosen.peek()===e&&this.visits.load())
}
closeIfParked({session:e,facts:t,unsent:n,model:r}){let{phase:i,parked:a}=t.peek()
,o=!n&&r.thread.outbox.length===0&&!this.pulling.peek().has(e)
;i===`done`&&(a||this.lists.entryOf(e)?.status===`parked`)&&o&&this.close(e)
}
open(e,t){let n=this.conversations.value.get(e)
;if(n&&(t===`assigned`||t===`own`)&&n.source.peek()===`visit`&&(n.source.value=t),n&&(t===`record`||n.source.peek()!==`record`))return n;this.visits.released.delete(e);
let r=new c4(e,this,t)
;return this.conversations.value=new Map(this.conversations.value).set(e,r),t===`assigned`&&this.watchRefusal(r),r}
watchRefusal({session:e,model:t}){let n=A(()=>{let r=t.outbox.value.find(({frame:e,state:t})=>e.op===`accept`&&t===`refused`)
;(t.events.value.length!==0||r)&&queueMicrotask(()=>{n(),r&&(this.trouble.value=ur(r.refusal??{}),t.withdraw(r),t.events.value.length===0&&this.close(e))
})
})
}
onConnect(){this.since=Date.now(),this.offered.proveAgain(),l2(this);
let e=new Set(this.conversations.value.keys())
;setTimeout(()=>this.settle(e),d3)
}
settle(e){if(this.socket.state.value===`connected`){for(let{session:t,model:n}
of this.held.value)e.has(t)&&n.thread.seq===0&&n.thread.outbox.length===0&&this.close(t);
this.chooseLiveChat()
}}
receive(e){if((e.alert||e.agent&&e.agent.busy!==this.own.value?.busy)&&this.lists.refresh(),e.offer)this.offered.add(e.offer);
else if(e.offer_ended)this.offered.end(e.offer_ended.reservation);
else if(e.agent)this.own.value=e.agent;
else if(e.board)u2(this.board,e.board);
else if(e.refused?.field===`parts`)i2(this.socket);
else if(e.event&&e.session){if(this.visits.released.has(e.session)&&e.event.seq>1)return;let t=this.open(e.session,`assigned`)
;this.chooseLiveChat(e.session),t.model.receive(e)
}}
keepFinished(e){this.tab.set(`finished`,e.slice(0,u3));
for(let t
 of e.slice(u3))t!==this.chosen.peek()&&queueMicrotask(()=>this.close(t))
}
}
;function p3(){let e=un.value?.agent
,{value:t}=c0
,n=k(()=>un.value?new f3(un.value,t):null,[e,t])
;return W(()=>{if(!n)return;n.start();
let e=t?void 0:hu(n)
;return()=>{e?.(),n.stop()
}},[n]),n?t?F(l0,{desk:n,session:t},t):F(m3,{desk:n},e):F(ft,{})}
function m3({desk:e}){let t=R(null)
,n=R(!1)
,r=R(null)
,i=R(!1)
,{value:a}=e.current
,{value:o}=e.chosen
,c=$.value===`contacts`
,l=s(()=>$.value===`all`&&!!G.value.item).value
,u=!o&&!l&&!c
,d=k(()=>({showCommands:()=>t.value=t.value?null:l1(e,d),showKeys:()=>n.value=!0,showPerson:e=>i.value=e??!i.value}),[e])
,f=s(()=>D.value&&!!e.board.value?.waiting.length).value
;te(()=>{t2.value=t.value!==null
}),W(()=>{f&&t.peek()&&(t.value=l1(e,d))
},[f]),W(()=>{let t=t=>{let n=t.target
,r=n.matches(`input, textarea, select`)
,a=t.defaultPrevented||t.isComposing?null:oc(t)
;if(!a||a.name===`keys`&&r)return;let o=document.querySelector(`dialog[open], :popover-open`)!==null
,s=a.name===`finish`&&n.closest(`form.conclude`)
;(!o||a.name===`commands`||s)&&(a.name===`write`&&(i.value=!1),m1(a,e,d)&&t.preventDefault())
}
;return window.addEventListener(`keydown`,t),()=>window.removeEventListener(`keydown`,t)},[e]);
let p=mt(null)
;return P(()=>{i.value=!1,!o&&document.activeElement===document.body&&p.current?.focus(),p.current=document.querySelector(`.line[data-session="${CSS.escape(o??``)}"]`),p.current?.scrollIntoView({block:`nearest`})
},[o]),W(()=>{ro.peek()&&o&&(e.visits.load(),e.lists.refresh(),e.rechecks.now(o))
},[ro.value]),F(pt,{page:c?`contacts`:`inbox`,socket:e.socket,status:F(my,{desk:e}),isServing:e.isServing,onKeys:d.showKeys,class:c||u?`desk`:`desk full-width`,children:[F(`main`,{class:u?`shows-list`:``,children:[F(ly,{desk:e,onCommands:d.showCommands}),l?F(mf,{}):c?F(_f,{opened:r}):a?F(`div`,{class:`panel`,"data-phase":a.facts.value.phase,"data-session":a.session,children:[F(f_,{desk:e,one:a,onPerson:()=>d.showPerson()}),F(o0,{desk:e,one:a,isOpen:i.value,onClose:()=>i.value=!1})]},a.session):o?F(gy,{desk:e,session:o}):F(hy,{desk:e}),F(_1,{desk:e})]}),t.value&&F(cf,{all:t.value,customer:a?.name??``,onContact:e=>{e.contact_id===a?.facts.value.link?.contact_id?d.showPerson(!0):r.value=e
},onClose:()=>t.value=null}),r.value&&F(uo,{summary:r.value,conversation:a&&e.isActive(a.session)?{session:a.session,name:a.name}:void 0,actions:F(ga,{recipient:{name:r.value.names[0]??``,identifiers:r.value.identifiers},onOpen:t=>{r.value=null,e.newMessage.value=t
}}),onOpen:({session:t})=>{r.value=null,e.choose(t)
},onClose:()=>r.value=null}),F(g1,{desk:e}),n.value&&F(sf,{onClose:()=>n.value=!1})]})}
export{_s as C,J as D,ac as E,ec as S,Y as T,md as _,t4 as a,$ as b,m0 as c,eh as d,th as f,ef as g,dp as h,e4 as i,tv as l,lp as m,_2 as n,n4 as o,rm as p,g2 as r,f2 as s,p3 as t,_m as u,dd as v,rc as w,Q as x,rd as y};