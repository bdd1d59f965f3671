const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./collaboration-InviteDialog.js`,`./shared.js`,`./shared.css`,`./talk.js`,`./talk.css`,`./assist-assist.js`,`./channels.js`,`./channels.css`,`./assist.css`,`./commands-KeyList.js`,`./palette.css`,`./commands-Palette.js`,`./contacts.js`,`./labels.js`,`./contacts.css`,`./parking-ParkDialog.js`,`./inbox-BulkActions.js`,`./inbox.css`,`./followUps-Reply.js`,`./Reply.css`,`./routing-Routing.js`,`./Routing.js`,`./Routing.css`,`./search-search.js`,`./search.css`,`./inbox-Directory.js`,`./side-Earlier.js`,`./review-Review.js`,`./Review.css`]))=>i.map(i=>d[i])
;import{A as e,B as t,Bt as n,Cn as r,Ct as i,D as a,Dn as o,Dr as s,E as c,En as l,Er as u,Et as d,F as f,Fn as p,G as m,H as h,Hn as g,Ht as _,Ir as v,J as y,Jt as b,K as x,Kn as ee,Kt as S,Ln as C,Lr as w,Mr as T,Mt as te,N as ne,Nr as re,O as E,On as D,Or as O,Ot as ie,P as ae,Pn as k,Q as A,R as oe,Rt as se,S as j,Sn as M,Sr as N,St as P,T as ce,Tr as le,Tt as ue,U as de,Un as F,V as fe,Vt as pe,W as me,X as he,Xt as ge,Y as _e,Yn as et,Yt as tt,Z as nt,Zn as rt,Zt as it,_n as at,_r as ot,_t as st,an as ct,ar as lt,b as I,bn as L,cn as ut,ct as dt,dn as ft,dr as pt,dt as mt,en as ht,ft as gt,g as _t,gn as en,gr as R,gt as tn,hn as z,hr as nn,ht as rn,in as an,ir as on,j as sn,jt as cn,k as ln,kn as B,kr as V,ln as H,lt as U,mn as un,mt as dn,nn as fn,nr as pn,nt as mn,on as hn,or as gn,pn as _n,pt as er,q as W,qn as tr,qt as nr,rn as rr,sn as ir,tn as ar,un as G,ur as or,ut as sr,v as cr,vn as lr,vr as K,wn as ur,wr as dr,x as fr,xn as pr,xr as mr,y as q,yn as hr,yt as gr,z as _r,zn as ei,zt as ti}from"./shared.js";import{A as ni,B as ri,C as ii,F as ai,H as oi,I as si,L as ci,O as li,P as ui,S as di,V as fi,a as pi,b as mi,d as hi,f as gi,g as _i,h as ea,i as ta,k as na,l as ra,m as ia,n as aa,o as oa,s as sa,t as ca,u as la}from"./channels.js";import{d as ua,f as da,i as fa,n as pa,r as ma}from"./contacts.js";import{C as ha,E as ga,M as _a,N as eo,O as to,P as no,S as ro,_ as io,a as ao,b as oo,i as so,j as co,l as lo,n as uo,o as fo,r as po,s as mo,t as ho,u as go,v as _o,w as es,x as ts,y as ns}from"./talk.js";var J=ot({"title.calm":`Holdfast Inbox`,"title.offer":`{name} is waiting`,"title.unread":`({count}) Holdfast Inbox`,"notify.reply":`New message: {name}`,"notify.offer":`{name} is waiting for you`,"own.ready":`Available`,"own.notReady":`Unavailable`,"own.unsure":`{state} (not confirmed)`,"own.go":`Set to Available`,"own.rest":`Set to Unavailable`,"own.toggle":`Toggle availability`,"own.menu":`Set status`,"own.signOut":`Sign out`,"reason.break":`Break`,"reason.lunch":`Lunch`,"reason.after":`After-call work`,"reason.training":`Training`,"sound.off":`Sound: off`,"sound.low":`Sound: low`,"sound.full":`Sound: on`,"offer.title":`Offers`,"offer.left":`seconds left`,"offer.waits":`Wait time {time}.`,"offer.before":`Previously offered to {names}.`,"offer.afterwards":`The chat has ended and needs follow-up.`,"offer.accept":`Accept`,"offer.decline":`Decline`,"offer.acceptWhom":`Accept {name}`,"offer.declineWhom":`Decline {name}`,"list.title":`Conversations`,"list.waiting":`Live: needs reply`,"list.answered":`Live: replied`,"list.filing":`Wrap-up`,"list.finished":`Completed`,"line.writes":`Typing…`,"line.taking":`Connecting…`,"line.draft":`Draft:`,"line.unread":{one:`unread message`,other:`unread messages`},"sheet.title":`Conversation with {name}`,"sheet.back":{one:`Back to list, {count} waiting`,other:`Back to list, {count} waiting`},"sheet.closes":`This chat is inactive and will close in {time} unless a message is sent.`,"sheet.leftMessage":`Left a message`,"sheet.awayEmail":`{name} is away and will get your reply by email, at {email}.`,"sheet.away":`{name} is away and will see your messages on return.`,"lost.since":`Offline since {time}.`,"lost.writeOn":`You can keep typing. Messages are sent when the connection is restored.`,"pending.anyway":`Send anyway`,"pending.again":`Retry`,"pending.back":`Cancel sending`,"write.to":`Message type`,"write.toCustomer":`Reply to {name}`,"write.toColleagues":`Internal note`,"write.unseen":`Not visible to {name}`,"write.whisper":`Add note`,"write.whisperHint":`Write an internal note`,"write.how":`{key}: internal note`,"write.back":`{key}: reply to customer`,"responses.open":`Responses`,"responses.title":`Responses`,"responses.seen":`Preview for {name}`,"responses.noFile":`Remove attachment`,"responses.take":`insert`,"responses.none":`No matching responses. Press Enter to send the text as typed.`,"choices.open":`Add quick replies`,"choices.lines":`Quick replies, one per line`,"choices.drop":`Remove quick replies`,"transfer.go":`Transfer`,"transfer.long":`Transfer to a queue or agent`,"transfer.to":`Queue or agent`,"transfer.kind":`Transfer to`,"transfer.queue":`Queue`,"transfer.colleague":`Agent`,"transfer.name":`Name`,"transfer.agentAway":`{name} cannot accept now. The customer will wait, or get another agent.`,"transfer.queueAway":`Nobody in this queue can accept now. The customer will wait.`,"transfer.note":`Transfer note`,"transfer.unknown":`No queue or agent is named {name}. Choose one of: {names}.`,"more.title":`More`,"more.close":`End chat and start wrap-up`,"more.leave":`Return to queue`,"more.leaveCoaching":`Leave conversation`,"done.taking":`Connecting to {name}…`,"done.file":`The chat has ended. Choose an outcome and complete it.`,"done.done":`Completed.`,"done.as":`Completed: {result}.`,"done.next":`Next: {name}`,"done.close":`Dismiss`,"person.title":`Customer`,"person.long":`Show customer details and history`,"person.close":`Close`,"person.proved":`Verified: {identity}`,"person.said":`Unverified`,"earlier.title":`Previous conversations`,"earlier.all":`Show all {count}`,"past.title":`Previous conversation: {service}, {day}`,"past.back":`Back to current conversation`,"past.loads":`Loading conversation…`,"notes.later":`Cancel`,"people.title":`Participants`,"people.you":`You`,"people.away":`Away`,"people.writes":`Typing`,"people.watches":`Monitoring`,"people.coaches":`Coaching`,"people.customer":`Customer`,"people.bot":`Bot`,"people.youAnswer":`Agent`,"people.answers":`Agent`,"finish.long":`Complete with an outcome`,"finish.result":`Outcome`,"finish.note":`Closing note`,"finish.go":`Complete`,"finish.unknown":`No outcome is named {name}. Choose one of: {names}.`,"embedded.notYours":`This conversation appears here when it is offered or assigned to you.`,"empty.title":`No open conversations`,"empty.nobody":`No customers waiting`,"empty.queued":{one:`{count} customer waiting`,other:`{count} customers waiting`},"empty.offer":`Select Accept or press {key}.`,"empty.some":`No conversation selected`,"empty.ready":`You are available. A sound plays when a live chat is offered to you.`,"empty.notReady":`You are unavailable, so no live chats are offered to you.`,"status.room":`of {capacity} live chats`,"status.line":{one:`{count} in queue, waiting {time}`,other:`{count} in queue, longest wait {time}`},"status.nobody":`0 in queue`,"status.unsent":{one:`{count} unsent message`,other:`{count} unsent messages`},"status.try":`Reconnect now`,"status.mute":`Click anywhere to enable sound`,"trouble.close":`Close`,"commands.title":`Commands`,"commands.find":`Search commands and conversations`,"commands.here":`Conversation with {name}`,"commands.self":`You`,"commands.others":`Conversations`,"commands.none":`No matches`,"commands.choose":`select`,"commands.do":`run`,"keys.title":`Keyboard shortcuts`,"keys.accept":`Accept offer`,"keys.decline":`Decline offer`,"keys.next":`Next conversation`,"keys.previous":`Previous conversation`,"keys.nth":`Go to conversation 1 to 9`,"keys.part":`Move between panels`,"keys.write":`Focus the message box`,"keys.change":`{command}, {key}: change shortcut`,"keys.press":`Press keys`,"keys.how":`To change a shortcut, select it and press the new keys. Escape restores the default.`,"keys.taken":`{key} is already in use.`,"keys.bare":`{key} is needed for typing. Combine it with Ctrl or Alt.`,"keys.close":`Close`,"reason.noAnswer":`No answer`,"own.noAnswer":`You are now unavailable because of missed offers.`,"status.load":`of {capacity} capacity in use`,"status.external":`External work: {names}`,"person.verified":`Verified`,"person.previous":`Last agent`,"commands.findContacts":`Search commands, conversations and contacts`,"commands.contacts":`Contacts`,"why.title":`Why me:`,"why.preferred":`You are this customer's preferred agent.`,"why.only":`You are the only eligible agent.`,"why.first":`Best match of {count} eligible agents, idle for {idle}.`,"why.skills":`Skills: {skills}.`,"why.expanded":`Routing was expanded to tier {tier}.`,"offer.consult":`{name} asks for a consult`,"offer.conference":`{name} invites you to a conference`,"offer.colleague":`A colleague`,"pull.takeWhom":`Take {name}`,"invite.go":`Invite`,"invite.long":`Invite a colleague`,"invite.find":`Search by name, skill or queue`,"invite.whom":`Colleague or queue`,"invite.load":`load {load} of {capacity}`,"invite.available":`{count} available`,"invite.signedOut":`Signed out`,"invite.mode":`Type`,"invite.consult":`Consult`,"invite.consultHint":`Hidden from {name}. The colleague writes only internal notes.`,"invite.conference":`Conference`,"invite.conferenceHint":`The colleague joins visibly and can write to {name}.`,"invite.note":`Note for the colleague`,"invite.notSignedIn":`This colleague is not signed in.`,"invite.atCapacity":`This colleague does not have enough free capacity.`,"people.consult":`Consulting`,"people.conference":`In conference`,"people.invited.consult":`Asked to consult`,"people.invited.conference":`Invited to conference`,"colleague.conference":`Add to conference`,"colleague.conferenceWhom":`Add {name} to the conference`,"colleague.transfer":`Transfer`,"colleague.transferWhom":`Transfer to {name}`,"colleague.remove":`Remove`,"colleague.removeWhom":`Remove {name}`,"colleague.cancelWhom":`Cancel the invitation to {name}`,"colleague.leave.consult":`Leave consult`,"colleague.leave.conference":`Leave conference`,"transfer.step":`Flow step`,"transfer.toOrStep":`Queue, agent or flow step`,"transfer.return":`Offer the conversation to me afterwards`,"park.go":`Snooze`,"park.long":`Snooze this conversation`,"park.hint":`Until the customer writes, or until:`,"park.until":`Snooze until {due}`,"park.options":`More options`,"park.due":`Until`,"park.workbin":`Keep for`,"park.onDue":`If the customer has not written by then`,"park.route":`Open it again`,"park.close":`Complete it`,"park.note":`Note for the next agent`,"park.send":`Send and snooze`,"done.parked":`Snoozed until {due}.`,"followUp.unanswered":`Not answered`,"followUp.undelivered":`Not delivered`,"followUp.text":`Your reply`,"followUp.send":`Send reply`,"followUp.dismiss":`Dismiss`,"followUp.close":`Close`,"followUp.gone":`A colleague has already replied to this conversation or dismissed it.`,"followUp.channel":`Your reply starts a new conversation on the customer's channel.`,"followUp.email":`The customer gets your reply by email and in the chat window.`,"followUp.template":`The reply window has closed. You can only send an approved template.`,"followUp.no_email_address":`There is no email address to write to. The customer sees your reply only if they return to the chat.`,"followUp.no_public_url":`This service sends no email without a public URL. The customer sees your reply only if they return to the chat.`,"followUp.no_mail_server":`Email is not set up. The customer sees your reply only if they return to the chat.`,"followUp.email_bounced":`The email address was rejected. The customer sees your reply only if they return to the chat.`,"followUp.email_failed":`The last email could not be sent. If your reply fails too, the conversation is listed again.`,"followUp.session_open":`A later conversation with this customer is open. Reply there.`,"followUp.unconfigured":`The customer cannot be reached: the channel no longer exists, or the unit has no service.`,"followUp.opted_out":`The customer cannot be reached: they have opted out of messages on this channel.`,"followUp.blocked":`The customer cannot be reached while they are blocked.`,"followUp.reply_window_closed":`The customer cannot be reached: the reply window has closed, and the channel has no template.`,"workbin.resume":`Resume`,"workbin.resumeWhom":`Resume {name}`,"thread.title":`Earlier in this thread`,"tags.title":`Conversation tags`,"tags.add":`Add tag`,"line.overdue":`Overdue`,"sheet.overdue":`The reply to {name} is overdue.`,"list.compose":`Start a conversation`,"list.rejected":`Not saved: {name}`,"done.why":`Why?`,"done.whyLong":`Routing details`,"done.coach":`Monitor or coach`,"finish.spam":`Mark as spam`,"finish.noReply":`No reply needed`,"finish.send":`Send and complete`,"assign.go":`Assign`,"assign.title":`Assign this conversation`,"assign.me":`Assign to me`,"assign.find":`Find a colleague or team`,"assign.queue":`Team, unassigned`,"mention.title":`Colleagues`,"mention.hint":`Write an internal note. Type @ to notify a colleague.`,"mention.notifies":`Notifies {names}`,"sheet.replying":{one:`{names} is replying…`,other:`{names} are replying…`},"sheet.replyDue":`Reply by {due}`},{de:()=>R(()=>import(`./desk-de.js`),[],import.meta.url)})
,rs={commands:`Ctrl K`,keys:`?`,accept:`Alt A`,decline:`Alt N`,ready:`Alt R`,next:`Alt ↓`,previous:`Alt ↑`,nth:`Alt 1…9`,whisper:`Alt W`,transfer:`Alt T`,person:`Alt P`,finish:`Ctrl E`,part:`F6`,write:`Esc`,invite:`Alt I`,tag:`Alt G`,park:`Alt L`,sendAndPark:`Ctrl Enter`,sendAndComplete:`Ctrl Shift Enter`}
,is=[`keys`,`nth`,`part`,`write`,`sendAndPark`,`sendAndComplete`]
,as=new ee(`localStorage`,`holdfast.desk.`)
,os=O(as.get(`keys`)??{})
,Y=e=>os.value[e]??rs[e]
;function ss(e,t){let n=Object.keys(rs)
;if(t&&n.some(n=>n!==e&&Y(n)===t))return!1;let{[e]:r,...i}=os.value
;return os.value=t&&t!==rs[e]?{...i,[e]:t}:i,as.set(`keys`,os.value),!0}
var cs={ArrowDown:`↓`,ArrowUp:`↑`,Escape:`Esc`," ":`Space`}
;function ls({key:e,code:t,altKey:n,ctrlKey:r,metaKey:i,shiftKey:a}){if(n&&r)return null;let o=/^[a-z0-9]$/i.test(e)?e:t.match(/^(?:Key|Digit)(.)$/)?.[1]??e
,s=cs[e]??(n?o:e)
,c=[(r||i)&&`Ctrl`,n&&`Alt`,a&&s.length>1&&`Shift`].filter(Boolean)
;return[...c,s.length===1&&c.length?s.toLocaleUpperCase(`en`):s].join(` `)}
function us(e){let t=ls(e)
;if(!t)return null;let n=t.match(/^Alt ([1-9])$/)?.[1]
;if(n)return{name:`nth`,nth:Number(n)};let r=Object.keys(rs).find(e=>Y(e)===t)
;return r?{name:r}:null}
function ds({tier:e,eligible:t,idle_s:n,levels:r}){if(e===0)return J(`why.preferred`);let i=ur(r)
;return[t>1?J(`why.first`,{count:t,idle:x(n)}):J(`why.only`),i&&J(`why.skills`,{skills:i}),e>1&&J(`why.expanded`,{tier:e})].filter(Boolean).join(` `)}
function fs({mode:e,from:t,nick:n,session:r},i){if(e)return J(`offer.${e}`,{name:t?K(G(t)):J(`offer.colleague`)});let a=c(n,r)
;return J(i,{name:i===`title.offer`?a:K(a)})}
function ps({offer:e,rings:t,onAccept:n,onDecline:a}){let{nick:o,service:s,queue:l,since:u,afterwards:d,agents:f=[],deadline:p,heard:h,mode:g,reasons:_,channel:v}=e
,y=e.note||e.summary||e.first
,b=Date.parse(p)
,ee=Math.max(0,Math.ceil((b-me.value)/1e3))
,S=c(o,e.session)
,C=[s&&r(s),L(l)].filter((e,t,n)=>e&&n.indexOf(e)===t)
,w=f.map(G).join(`, `)
,T=H(`span`,{class:`left`,children:[ee,H(`span`,{class:`unseen`,children:[` `,J(`offer.left`)]})]})
,te=H(`div`,{class:`tide`,style:{"--t":(b-me.value)/Math.max(1,b-h)}})
;return t?H(`li`,{class:`offer rings ${g||_?`explained`:``}`,"data-reservation":e.reservation,children:[H(`div`,{class:`row`,children:[H(`div`,{class:`grow`,children:[H(`b`,{dir:`auto`,children:S}),H(`p`,{class:`row small-text soft`,children:[v?H(fi,{channel:v}):H(ir,{size:`small`}),H(`span`,{class:`cut`,children:C.join(`, `)})]})]}),T]}),g&&H(`b`,{children:fs(e,`title.offer`)}),y&&H(`p`,{class:`first`,dir:`auto`,title:y,children:y}),d&&H(`p`,{class:`small-text`,children:J(`offer.afterwards`)}),!d&&!g&&(u||w)&&H(`p`,{class:`small-text soft`,children:[u&&J(`offer.waits`,{time:x(m(u))}),` `,w&&J(`offer.before`,{names:K(w)})]}),_&&!g&&H(`p`,{class:`small-text soft why-me`,children:[H(`b`,{children:J(`why.title`)}),` `,ds(_)]}),H(`div`,{class:`row`,children:[H(U,{primary:!0,class:`grow`,onClick:n,children:[J(`offer.accept`),` `,H(`kbd`,{children:Y(`accept`)})]}),H(U,{onClick:a,children:J(`offer.decline`)})]}),te]}):H(`li`,{class:`offer brief`,"data-reservation":e.reservation,children:[H(`b`,{class:`cut grow`,dir:`auto`,title:[C.join(`, `),y].filter(Boolean).join(`
`),children:g?`${J(`invite.${g}`)}: ${S}`:S}),H(fi,{channel:v,bare:!0}),T,H(U,{small:!0,"aria-label":J(`offer.acceptWhom`,{name:S}),onClick:n,children:J(`offer.accept`)}),H(U,{bare:!0,small:!0,iconLabel:J(`offer.declineWhom`,{name:S}),icon:i,onClick:a}),te]})}
function ms(e,t,n){let r=e=>({consults:e,invitedAs:e.findLast(({agent:e})=>e===n)?.mode??null})
;switch(t.type){case`identified`:return{link:t};case`consult_requested`:return r([...e.consults,{consult:t.seq,mode:t.mode,target:t.target,agent:``}]);case`consult_offered`:case`consult_offer_ended`:return{};case`consult_accepted`:return r(e.consults.map(e=>e.consult===t.consult?{...e,agent:t.agent}:e));case`consult_ended`:return r(e.consults.filter(({consult:e})=>e!==t.consult));case`parked`:return{parked:t,overdue:null};case`unparked`:return{parked:null};case`inbox_changed`:return{inbox:t,...t.state===`open`&&{parked:null}};case`seen`:return t.agent===n&&t.through>=e.mention?{mention:0}:{};case`tags_changed`:return t.of===`contact`?{}:{tags:[...new Set([...e.tags,...t.added])].filter(e=>!t.removed.includes(e))};case`follow_up_resolved`:return{};case`reply_deadline_missed`:return{overdue:t.kind}}}
var hs={link:null,consults:[],invitedAs:null,parked:null,inbox:null,mention:0,wasMentioned:!1,tags:[],overdue:null,phase:`taking`,isClosed:!1,service:``,channel:``,queue:``,unit:``,thread:``,assigned:``,customer:0,nick:``,contact:{},data:{},email:null,identity:``,me:0,audience:`all`,here:new Map,since:null,last:null,read:0,disposition:``,closesAt:null,doneAt:``}
,X=({phase:e,audience:t,invitedAs:n})=>e===`open`&&t===`all`&&!n
,gs=e=>e.overdue!==null&&X(e)
,_s=({phase:e})=>e!==`done`&&e!==`reading`
;function ec(e,t){return e.inbox?{...e,phase:e.isClosed?`done`:`open`,audience:`all`,invitedAs:null}:t&&(e.phase===`taking`||e.phase===`done`)?{...e,phase:`reading`}:e}
function tc(e,t,n){switch(t.type){case`created`:{let{service:e,channel:n=``,contact:r={},data:i={},identity:a=``,unit:o=``,thread:s=``}=t
;return{...hs,service:e,channel:n,unit:o,thread:s,contact:r,data:i,identity:a,since:t.at}}case`joined`:return sc(e,t.party,n);case`left`:return cc(e,t,n);case`away`:case`back`:return{...e,here:fc(e.here,t.party,{away:t.type===`away`})};case`message`:return lc(e,t);case`notice`:return dc(e,t);case`attachment_pending`:return lc(e,{...t,type:`message`,text:t.name??``});case`message_edited`:return rc(e,t.of,t.text,t.seq);case`message_deleted`:return rc(e,t.of,``);case`message_redacted`:return t.field?e:ic(e,t);case`reaction`:return t.emoji?{...e,last:{seq:t.seq,text:t.emoji,at:t.at,by:t.by??0}}:e;case`data`:return{...e,data:pc(e.data,t.set,t.removed)};case`delivery_target_added`:return t.kind===`email`?{...e,email:{target:t.target,address:t.address??``}}:e;case`delivery_target_removed`:return t.target===e.email?.target?{...e,email:null}:e;case`note`:return t.mentions?.includes(n)?{...e,mention:t.seq,wasMentioned:!0}:e;case`transferred`:return e.inbox&&`step`in t.to?nc({...e,inbox:null,parked:null},t.at):e;case`idle_alert`:return{...e,closesAt:t.closes_at};case`queued`:return{...e,queue:t.queue};case`assigned`:return ac(e,t,n);case`disposition`:return{...e,disposition:t.code};case`closed`:{let t=e.phase===`open`?`wrap-up`:e.phase
;return{...e,isClosed:!0,phase:t,since:null,closesAt:null,parked:null,overdue:null}}case`concluded`:{let r=t.agent===e.assigned?{...e,assigned:``}:e
;return t.agent===n?nc(r,t.at):r}case`stopped`:return nc(e,t.at);case`identified`:case`consult_requested`:case`consult_offered`:case`consult_offer_ended`:case`consult_accepted`:case`consult_ended`:case`parked`:case`unparked`:case`inbox_changed`:case`seen`:case`tags_changed`:case`follow_up_resolved`:case`reply_deadline_missed`:return oc(e,t,n);default:return t.type,e}}
var nc=(e,t)=>e.phase===`done`?e:{...e,phase:`done`,since:null,closesAt:null,doneAt:t}
,rc=(e,t,n,r)=>e.last&&e.last.seq===t?{...e,last:{...e.last,text:n,...r&&{edit:r}}}:e
;function ic(e,{of:t,ranges:n}){let{last:r}=e
,i=r&&(r.edit??r.seq)===t
;return{...e,last:i?{...r,text:et(r.text,n)}:r}}
function ac(e,t,n){let r={...e,assigned:t.agent}
;return t.agent===n?{...r,phase:e.isClosed?`wrap-up`:`open`}:r}
function oc(e,t,n){let r={...e,...ms(e,t,n)}
;return t.type===`parked`?{...r,since:null,closesAt:null}:!e.invitedAs&&r.invitedAs===`consult`?{...r,since:t.at}:e.invitedAs&&!r.invitedAs&&e.assigned!==n?nc(r,t.at):r}
function sc(e,t,n){let r=new Map(e.here).set(t.party,t)
;return t.role===`customer`?{...e,here:r,customer:t.party,nick:t.nick??``}:t.agent===n?{...e,here:r,phase:`open`,me:t.party,audience:t.audience??`all`}:{...e,here:r}}
function cc(e,{party:t,reason:n,at:r},i){let a=new Map(e.here)
;a.delete(t);
let o={...e,here:a}
;return e.audience!==`all`&&(e.invitedAs===`conference`||e.assigned===i)?o:t===e.me&&n!==`closed`&&e.phase===`open`?nc(o,r):o}
function lc(e,t){let n=uc(e,t)
;if(e.invitedAs!==`consult`)return n;if(t.audience!==`staff`)return{...n,since:e.since};let{seq:r,by:i=0,text:a,at:o}=t
;return{...n,last:{seq:r,text:a,at:o,by:i},since:i===e.me?null:e.since??o}}
function uc(e,{seq:t,by:n=0,text:r,at:i,audience:a,external:o,new_text:s}){if(a!==void 0&&a!==`all`)return e;let c=e.here.get(n)
,l={...e,closesAt:null,last:{seq:t,text:r,at:i,by:n,...s&&{new_text:s}}}
;return n===e.customer&&n?{...l,since:e.since??i}:o||c?.role===`agent`||c?.role===`supervisor`?{...l,since:null,overdue:null}:e}
function dc(e,t){let{by:n=0}=t
;if(t.kind===`read`)return n===e.me&&n?{...e,read:Math.max(e.read,t.read)}:e;if(t.kind===`file`&&t.attachment)return e.last?.text?e:rc(e,t.attachment,t.name);if(t.kind===`file`)return lc(e,{...t,type:`message`,text:t.name});if(t.kind!==`nick`)return ha(t)?{...e,closesAt:null}:e;let{nick:r}=t
,i=fc(e.here,n,{nick:r})
;return{...e,here:i,nick:n===e.customer?r:e.nick}}
function fc(e,t,n){let r=e.get(t)
;return r?new Map(e).set(t,{...r,...n}):e}
function pc(e,t={},n=[]){let r={...e,...t}
;for(let e
 of n)delete r[e];
return r}
var mc=O(document.hasFocus())
,hc=()=>{mc.value=document.hasFocus()
}
;for(let e
 of[`focus`,`blur`])window.addEventListener(e,hc);
document.addEventListener(`visibilitychange`,hc);
var gc=null
;addEventListener(`focusin`,({target:e})=>{e.closest?.(`dialog`)||(gc=e)
});
var _c=3
,el=120
,tl=[[659,0],[880,.16]]
,nl=O(!1)
,Z=null
;function rl(){if(!(Z??=typeof AudioContext>`u`?null:new AudioContext)||Z.state===`running`)return;let{state:e}=Z
;Z.resume().then(()=>{nl.value=!1
}),nl.value=e===`suspended`&&!navigator.userActivation?.hasBeenActive
}
function il(e,t,n){if(!Z)return null;let r=Z.createOscillator()
,i=Z.createGain()
;return r.frequency.value=t,i.gain.setValueAtTime(0,e),i.gain.linearRampToValueAtTime(n,e+.02),i.gain.exponentialRampToValueAtTime(.001,e+.5),r.connect(i).connect(Z.destination),r.start(e),r.stop(e+.5),r}
function al(e,t){rl();
let n=Z?.currentTime??0
,r=[]
;for(let i=0
;i<Math.min(Math.max(e,1),el);i+=_c)for(let[e,a]
of tl)r.push(il(n+i+a,e,t));
return()=>{for(let e
 of r)e?.stop()
}}
function ol(e){rl(),il(Z?.currentTime??0,587,e/2)
}
function sl(e,t,n){if(typeof Notification>`u`||Notification.permission!==`granted`)return null;try{let r=new Notification(e,t)
;return r.onclick=()=>{window.focus(),n?.()
},r}catch{return null}}
function cl(e){return[...e.held.value.filter(({unread:t,session:n})=>t.value>0&&e.isActive(n)).map(({session:t,name:n,unread:r})=>({session:t,name:n,count:r.value,open:()=>e.choose(t)})),...e.lists.unread.value.map(t=>({session:t.session,name:c(t.nick,t.session),count:1,open:()=>e.choose(t.session)}))]}
function ll(e,t){let n=new Map
,r=r=>{for(let[e,{note:t}]
of n)r.some(t=>t.session===e)||(t?.close(),n.delete(e));
let i=e.isSettled&&t.isFirst&&!t.isLookedAt
;for(let{session:e,name:t,count:a,open:o}
of r){let r=n.get(e)
,s=i&&a>(r?.count??0)?sl(J(`notify.reply`,{name:K(t)}),{tag:e},o):r?.note
;n.set(e,{count:a,note:s})
}}
,i=s(()=>{let t=cl(e)
;dr(()=>r(t))
})
;return()=>{i(),r([])
}}
var ul=(e,t,n=``)=>`data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${ut}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${n}</svg>`)}`
,dl={calm:ul(`#0b5f74`,`#fff`),unread:ul(`#0b5f74`,`#fff`,`<circle cx="19" cy="5" r="5" fill="#f3b766"/>`),rings:ul(`#d23a2b`,`#fff`)}
;function fl(e,t){document.title!==t&&(document.title=t);
let n=document.querySelector(`link[rel="icon"]`)
;n&&n.href!==dl[e]&&(n.href=dl[e])
}
var pl=class{constructor(e){this.isFirst=!navigator.locks,this.id=rt(),this.looked=new Set,this.ended=new AbortController;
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
,ml=1e4
,hl=new ee(`localStorage`,`holdfast.desk.`)
,gl={off:0,low:.06,full:.25}
,_l=O(hl.get(`loudness`)??`full`)
;function eu(){typeof Notification<`u`&&Notification.permission==="default"&&Notification.requestPermission()
}
function tu(e){let t=new pl(e.agent)
,n=new Map
,r=new AbortController
;for(let e
 of[`pointerdown`,`keydown`])window.addEventListener(e,rl,{signal:r.signal});
let i=n=>{let r=(Date.parse(n.deadline)-e.time())/1e3
,i=t.isFirst?al(r,gl[_l.peek()]):()=>{}
,a=t.isFirst&&!t.isLookedAt?sl(fs(n,`notify.offer`),{body:n.service??n.queue,tag:n.reservation}):null
;return()=>{i(),a?.close()
}}
,a=s(()=>{let t=e.offers.value
;for(let e
 of t)n.has(e.reservation)||n.set(e.reservation,i(e));
for(let[e,r]
of n)t.some(t=>t.reservation===e)||(r(),n.delete(e))
})
,o=u(()=>e.held.value.filter(t=>!mc.value||t!==e.current.value).reduce((e,t)=>e+t.unread.value,e.lists.unread.value.length))
,c=o.peek()
,l=0
,d=s(()=>{let n=o.value
;n>c&&e.isSettled&&t.isFirst&&Date.now()-l>ml&&(l=Date.now(),ol(gl[_l.peek()])),c=n
})
,f=ll(e,t)
,p=u(()=>e.held.value.filter(({facts:e})=>gs(e.value)).length)
,m=p.peek()
,h=s(()=>{p.value>m&&e.isSettled&&t.isFirst&&ol(gl[_l.peek()]),m=p.value
})
,g=s(()=>{let[t]=e.offers.value
;if(t)return fl(`rings`,fs(t,`title.offer`));let n=o.value
;fl(n?`unread`:`calm`,n?J(`title.unread`,{count:n}):J(`title.calm`))
})
;return()=>{for(let e
 of[a,d,f,h,g,...n.values()])e();
r.abort(),t.stop()
}}
var Q=ot({views:`Views`,"view.mine":`Mine`,"view.follow_up":`Follow-up`,"view.all":`All`,"empty.mine":`Nothing is assigned to you. New work is under Team.`,"empty.follow_up":`No conversations need a follow-up.`,partial:`This list may be incomplete at the moment.`,"status.waiting":`Waiting`,"status.active":`Active`,"status.wrap_up":`Wrap-up`,"status.unassigned":`Unassigned`,"status.parked":`Snoozed`,"status.follow_up":`Needs follow-up`,"status.closed":`Completed`,select:`Select {name}`,"select.all":`Select all`,selected:`{count} selected`,actions:`Actions for the selection`,take:`Take`,assign:`Assign`,tag:`Tag`,close:`Complete`,"assign.title":{one:`Assign {count} conversation`,other:`Assign {count} conversations`},"assign.hint":`Snoozed conversations move to this agent and stay snoozed.`,"assign.how":`Handover`,"assign.offer":`Offer now, then to colleagues`,"assign.keep":{one:`Keep for them for {count} hour`,other:`Keep for them for {count} hours`},"assign.kept":`They return to the queue after that time, or when the customer writes. Reply deadlines stop. Live chats cannot wait, and are offered now.`,"tag.title":{one:`Tag {count} conversation`,other:`Tag {count} conversations`},"tag.name":`Tag`,"close.title":{one:`Complete {count} conversation`,other:`Complete {count} conversations`},"close.hint":`Open chats end for the customer too, and unanswered ones move to Needs follow-up. Selected follow-ups are dismissed. This cannot be undone.`,"close.none":`None`,results:`Results`,"results.running":`Working on {number} of {total}…`,"results.done":`{done} of {total} succeeded`,"results.hide":`Hide results`,"done.taken":`Taken`,"done.transferred":`Transferred to {name}`,"done.offered":`Queued for {name}, or else the next available agent`,"done.moved":`Kept for {name}`,"done.tagged":`Tagged {name}`,"done.closed":`Completed`,"done.dismissed":`Follow-up dismissed`,"done.left":`Still open, because a colleague is in it`,"failed.notYours":`Take this conversation first.`,"failed.taken":`{name} has taken this conversation in the meantime.`,"failed.woken":`This conversation is no longer snoozed.`,"failed.ended":`This conversation has already ended.`,"failed.target":`This queue or agent cannot serve the conversation.`,unreadable:`Take this conversation to read it.`,takeOver:`Take over`,reopen:`Reopen`,loading:`Loading…`,pages:`List pages`,page:`Page {number}`,"page.empty":`This page has no entries.`,previous:`Previous`,next:`Next`,"contacts.search":`Search`,"contacts.example":`Name, email, phone or customer number`,"contacts.count":{one:`{count} contact`,other:`{count} contacts`},"contacts.paged":`This list is unsorted, because there are too many contacts. Search to find a person.`,"contacts.first":`The first {count} matches. Type more to narrow them.`,"contacts.none":`No contacts match.`,"contacts.empty":`No contacts yet. Customers appear here when they identify themselves, or when an admin imports them.`,"contacts.type":`Type the start of a name, or an email address, phone number or customer number.`,"view.team":`Team`,"view.open":`Open`,"view.snoozed":`Snoozed`,"view.go":`Go to {name}`,"empty.team":`Nobody is waiting for the team.`,"empty.open":`No conversations are open.`,"empty.snoozed":`No conversations are snoozed.`,"empty.filtered":`Nothing in this list matches.`,omitted:`Live chats not shown: {count}.`,"group.queued":`In the queue`,"group.live":`Live chats`,"group.mentions":`Mentions`,"group.waiting":`Needs reply`,"group.answered":`Replied`,"group.snoozed":`Snoozed`,"group.follow_up":`Needs follow-up`,"status.open":`Open`,"status.late":`Waiting over {time}`,"status.overdue":`Overdue`,mentioned:`Mentioned`,unread:`Unread`,more:`Show more`,search:`Search this list`,"search.all":`Search all conversations`,filter:`Filter`,"filter.state":`Status`,"filter.queue":`Queue`,"filter.service":`Service`,"filter.channel":`Channel`,"filter.agent":`Agent`,"filter.unit":`Unit`,"filter.web":`Web chat`,"filter.any":`Any`,"filter.remove":`Remove filter: {label}`,"select.none":`Clear selection`,spam:`Spam`,"done.assigned":`Assigned to {name}`,"done.spam":`Marked as spam`,conversation:`Conversation`,gone:`This conversation does not exist, or you do not have access to it.`,erased:`This conversation was erased. Its messages and files no longer exist.`},{de:()=>R(()=>import(`./inbox-de.js`),[],import.meta.url)})
;function nu(e,{consult:t,mode:n,agent:r}){let i=e.facts.value.consults.some(e=>!e.agent&&`agent`in e.target&&e.target.agent===r)
,a=(e,t)=>({name:e,label:J(`colleague.${e}Whom`,{name:G(r)}),run:t})
;return[...n===`consult`&&!i?[a(`conference`,()=>e.request({op:`consult`,agent:r,mode:`conference`}))]:[],a(`transfer`,()=>e.request({op:`transfer`,agent:r})),a(`remove`,()=>e.request({op:`end_consult`,consult:t}))]}
function ru({one:e,consult:t}){let n=[`consult`,`transfer`,`end_consult`].some(t=>e.isPending(t))
;return H(`div`,{class:`colleague-actions`,role:`group`,"aria-label":G(t.agent),children:nu(e,t).map(({name:e,label:t,run:r})=>H(U,{small:!0,title:t,disabled:n,onClick:r,children:J(`colleague.${e}`)},e))})}
function iu({one:e,consult:{consult:t,mode:n,target:r}}){let i=go(r)
;return H(`li`,{children:[H(dt,{icon:P}),H(`span`,{class:`grow cut`,children:i}),H(`span`,{class:`small-text soft`,children:J(`people.invited.${n}`)}),X(e.facts.value)&&H(U,{bare:!0,small:!0,"aria-label":J(`colleague.cancelWhom`,{name:i}),onClick:()=>e.request({op:`end_consult`,consult:t}),children:J(`notes.later`)})]})}
var au=[`mine`,`team`,`open`,`snoozed`,`follow_up`,`all`]
,$=u(()=>[...au,`contacts`].find(e=>e===I.value.view)??`mine`)
,ou=()=>matchMedia(`(max-width: 720px)`).matches
;function su(e){let t=Object.keys(I.peek()).filter(e=>e!==`open`||ou())
;return{...Object.fromEntries(t.map(e=>[e,``])),view:e}}
var cu={waiting:`team`,parked:`snoozed`}
;function lu(){let[e,t=``,n]=location.hash.slice(1).split(`/`)
;e===`contacts`&&q(su(e)),e===`inbox`&&q({...su(cu[t]??t),...n&&{open:n}})
}
lu(),addEventListener(`hashchange`,lu);
var uu={mine:_,team:fn,open:tn,snoozed:P,follow_up:S,all:b}
,du=({queue:e})=>k.value||!!z.value?.queues.some(t=>t.pull&&t.queue===e)
,fu=e=>e.board.value?.waiting.filter(t=>du(t)&&!e.isActive(t.session))??[]
;function pu(e){let{queues:t=[],unattended:n=0,follow_ups:r=0}=e.board.value??{}
,{waiting:i,answered:a,filing:o}=e.order.value
,s=e.lists.assigned.value.filter(({status:e,unread:t,mentioned:n})=>e!==`parked`||t||n)
;return{mine:i.length+a.length+o.length+s.length,team:t.filter(du).reduce((e,t)=>e+t.waiting,n),follow_up:r}}
function mu({desk:e}){let t=pu(e)
,n=e.lists.unread.value.length>0||e.order.value.waiting.length>0
,r=k.value||!!e.board.value?.unattended||en()
;return H(`nav`,{class:`inbox-views`,"aria-label":Q(`views`),children:au.filter(e=>e!==`open`||r).map(e=>{let r=uu[e]
;return H(`a`,{...fr(su(e)),"aria-current":e===$.value?`true`:void 0,children:[H(r,{}),H(`span`,{class:`cut`,children:Q(`view.${e}`)}),!!t[e]&&H(`span`,{class:e===`mine`&&n?`count`:`number`,children:t[e]})]},e)})})}
var hu=3e3
;function gu(e=!0){v(()=>{if(!e)return;lr();
let t=setInterval(lr,hu)
;return()=>clearInterval(t)},[e])
}
function _u(e,t=``){let n=(e?.agents??[]).filter(({agent:e})=>e!==t)
,r=(e?.queues??[]).map(({queue:e})=>ad(e,n))
;return n.sort((e,t)=>Number(td(e))-Number(td(t))),[...r.map(e=>({...e,status:`${e.hint} · ${e.status}`})),...n.map(rd)]}
var ed=({state:e,load:t,capacity:n})=>e===`ready`?t<n:e!==`not_ready`&&e!==`signed_out`
,td=({state:e})=>e===`signed_out`
;function nd(e,{unit:t,here:n},r){let i=[...n.values()].filter(({audience:e})=>e===`all`).map(({agent:e})=>e)
,a=(e?.agents??[]).filter(({agent:e,units:n})=>n.includes(t)&&![r,...i].includes(e))
,o=(e?.queues??[]).filter(e=>e.unit===t)
;return[...a.filter(e=>!td(e)).map(rd),...o.map(({queue:e})=>ad(e,a)),...a.filter(td).map(rd)]}
function rd(e){let{agent:t,nick:n,skills:r,queues:i}=e
;return{value:`agent ${t}`,label:n||t,hint:[ur(r),i.map(L).join(`, `)].filter(Boolean).join(` · `),target:{agent:t},status:id(e),disabled:td(e),warning:ed(e)?``:J(`transfer.agentAway`,{name:K(n||t)})}}
function id({state:e,load:t,capacity:n}){return e===`signed_out`?J(`invite.signedOut`):e!==`ready`&&e!==`not_ready`?``:`${J(e===`ready`?`own.ready`:`own.notReady`)} · ${J(`invite.load`,{load:t,capacity:n})}`}
function ad(e,t){let n=t.filter(({state:t,queues:n})=>t===`ready`&&n.includes(e)).length
;return{value:`queue ${e}`,label:L(e),hint:J(`transfer.queue`),target:{queue:e},status:J(`invite.available`,{count:n}),disabled:!1,warning:t.some(t=>t.queues.includes(e)&&ed(t))?``:J(`transfer.queueAway`)}}
function od(e){return e.code===`not_signed_in`?J(`invite.notSignedIn`):e.code===`at_capacity`?J(`invite.atCapacity`):A(e)}
var sd=W(async()=>(await R(async()=>{let{InviteDialog:e}=await import(`./collaboration-InviteDialog.js`)
;return{InviteDialog:e}},__vite__mapDeps([0,1,2,3,4]),import.meta.url)).InviteDialog)
,cd=W(async()=>(await R(async()=>{let{Articles:e}=await import(`./assist-assist.js`)
;return{Articles:e}},__vite__mapDeps([5,1,2,6,3,4,7,8]),import.meta.url)).Articles)
,ld=W(async()=>(await R(async()=>{let{AssistBar:e}=await import(`./assist-assist.js`)
;return{AssistBar:e}},__vite__mapDeps([5,1,2,6,3,4,7,8]),import.meta.url)).AssistBar)
,ud=W(async()=>(await R(async()=>{let{Summary:e}=await import(`./assist-assist.js`)
;return{Summary:e}},__vite__mapDeps([5,1,2,6,3,4,7,8]),import.meta.url)).Summary)
,dd=W(async()=>(await R(async()=>{let{Translation:e}=await import(`./assist-assist.js`)
;return{Translation:e}},__vite__mapDeps([5,1,2,6,3,4,7,8]),import.meta.url)).Translation)
,fd=W(async()=>(await R(async()=>{let{KeyList:e}=await import(`./commands-KeyList.js`)
;return{KeyList:e}},__vite__mapDeps([9,1,2,10]),import.meta.url)).KeyList)
,pd=W(async()=>(await R(async()=>{let{Palette:e}=await import(`./commands-Palette.js`)
;return{Palette:e}},__vite__mapDeps([11,1,2,12,3,4,13,6,7,14,10]),import.meta.url)).Palette)
,md=W(async()=>(await R(async()=>{let{ParkDialog:e}=await import(`./parking-ParkDialog.js`)
;return{ParkDialog:e}},__vite__mapDeps([15,1,2]),import.meta.url)).ParkDialog)
,hd=W(async()=>(await R(async()=>{let{BulkBar:e}=await import(`./inbox-BulkActions.js`)
;return{BulkBar:e}},__vite__mapDeps([16,1,2,3,4,17]),import.meta.url)).BulkBar)
,gd=W(async()=>(await R(async()=>{let{Reply:e}=await import(`./followUps-Reply.js`)
;return{Reply:e}},__vite__mapDeps([18,1,2,6,3,4,7,19]),import.meta.url)).Reply)
,_d=W(async()=>(await R(async()=>{let{Routing:e}=await import(`./routing-Routing.js`)
;return{Routing:e}},__vite__mapDeps([20,21,1,2,22]),import.meta.url)).Routing)
,ef=W(async()=>(await R(async()=>{let{Finder:e}=await import(`./search-search.js`)
;return{Finder:e}},__vite__mapDeps([23,1,2,6,3,4,7,12,13,14,24]),import.meta.url)).Finder)
,tf=W(async()=>(await R(async()=>{let{ItemSheet:e}=await import(`./search-search.js`)
;return{ItemSheet:e}},__vite__mapDeps([23,1,2,6,3,4,7,12,13,14,24]),import.meta.url)).ItemSheet)
,nf=W(async()=>(await R(async()=>{let{Matches:e}=await import(`./search-search.js`)
;return{Matches:e}},__vite__mapDeps([23,1,2,6,3,4,7,12,13,14,24]),import.meta.url)).Matches)
,rf=W(async()=>(await R(async()=>{let{RecordDetails:e}=await import(`./search-search.js`)
;return{RecordDetails:e}},__vite__mapDeps([23,1,2,6,3,4,7,12,13,14,24]),import.meta.url)).RecordDetails)
,af=W(async()=>(await R(async()=>{let{Directory:e}=await import(`./inbox-Directory.js`)
;return{Directory:e}},__vite__mapDeps([25,1,2,12,3,4,13,6,7,14,17]),import.meta.url)).Directory)
,of=W(async()=>(await R(async()=>{let{Earlier:e}=await import(`./side-Earlier.js`)
;return{Earlier:e}},__vite__mapDeps([26,1,2]),import.meta.url)).Earlier)
,sf=5
;async function cf(e,t,n){let r=[]
,i=``
;for(let t=0
;t<sf&&(t===0||i);t+=1){let t=await B(`GET /v1/threads/{thread}`,{path:{thread:e},query:{through:n,cursor:i}})
;r.push(...t.records),i=t.cursor??``
}let a=r.findIndex(e=>e.session===t)
;return(a<0?r:r.slice(0,a)).reverse()}
function lf({one:e,thread:t}){let{data:n}=nt(()=>cf(t,e.session,e.through),e.session)
;return n.value?.length?H(`nav`,{class:`thread row`,"aria-label":J(`thread.title`),children:[H(`span`,{class:`small-text soft`,children:J(`thread.title`)}),n.value.map(t=>H(U,{bare:!0,small:!0,"aria-current":e.past.value?.session===t.session?`true`:void 0,onClick:()=>e.past.value=t,children:[or(t.started),` `,pt(t.started)]},t.session))]}):null}
var uf={session:``,nick:``,status:`active`,at:``,service:``,queue:null,channel:null,agent:null,workbin:null,tags:[],overdue:!1,readable:!0,unread:!1,mentioned:!1,undelivered:!1}
,df=({status:e})=>e===`active`||e===`wrap_up`
;function ff({mentioned:e,inbox:t,agent:n,unread:r},i){return!!(e||(t?t.unread&&(n??i)===i:r))}
var pf=({status:e,at:t,inbox:n})=>e===`waiting`?t:n?.waiting_since??null
;function mf({waiting:e,open:t}){let n=t.filter(({state:e,agent:t})=>e===`online`||t).map(e=>({...e,status:e.state===`online`?e.agent?`active`:`unassigned`:`wrap_up`}))
;return[...e.map(e=>({...e,status:`waiting`})),...n].map(e=>({...uf,...e,nick:e.nick??``,at:e.since,overdue:!!e.overdue}))}
function hf(e){let{session:t,service:n,queue:r,channel:i=null,tags:a=[],started:o}=e
,s=e.ended?e.state===`closed`?`closed`:`wrap_up`:e.parked?`parked`:`open`
,c=e.inbox?e.inbox.assignee:e.last_agent??e.agents.at(-1)??null
;return{...uf,session:t,service:n,queue:r,channel:i,tags:a,at:o,status:s,agent:c,nick:e.contact.name??``}}
var gf=[`state`,`queue`,`service`,`channel`,`agent`,`unit`]
;function _f(e,t){let{nick:n,subject:r,preview:i,queue:a,service:o,tags:s}=e
,c=e.agent??e.workbin?.match(/^agent:(.*)/)?.[1]
,u=t.state===`late`&&e.status===`waiting`&&cr(e.at).heat===`hot`
,d=t.state===`overdue`&&e.overdue
,f={state:u||d?t.state:e.status,queue:a,service:o,agent:c,channel:e.channel??`web`,unit:M(o)?.unit}
,p=[n,r,i?.text,a&&L(a),c&&G(c),...s.map(l)]
,m=j(t.text??``).split(/\s+/)
;return gf.every(e=>!t[e]||t[e]===f[e])&&m.every(e=>j(p.join(` `)).includes(e))}
var ep=[`queued`,`live`,`mentions`,`waiting`,`answered`,`snoozed`,`follow_up`]
;function tp(e,t){return t&&e.mentioned?`mentions`:e.status===`open`?pf(e)?`waiting`:`answered`:e.status===`parked`?t&&e.unread?`waiting`:`snoozed`:e.status===`follow_up`?`follow_up`:e.status===`waiting`?`queued`:`live`}
function np(e,t){let n=e=>Date.parse(pf(e)??``)||0
,r=[...new Map(e.map(e=>[e.session,e])).values()].sort((e,t)=>n(e)-n(t))
;return ep.map(e=>[e,r.filter(n=>tp(n,t)===e)]).filter(([,e])=>e.length>0)}
var rp=3e5
;function ip({desk:e,session:t,name:n,channel:r,class:i,badges:a,wait:o,time:s,children:c}){let l=e.chosen.value===t
;return H(`li`,{class:`listed`,children:[H(`a`,{class:`line ${i} ${l?`here`:``}`,"aria-current":l?`true`:void 0,"data-session":t,...fr({open:t},()=>e.choose(t)),children:[H(oi,{channel:r??void 0}),H(`span`,{class:`name`,children:[H(`b`,{class:`cut`,dir:`auto`,children:n}),a]}),o?H(ap,{...o}):H(`span`,{class:`time`,children:s}),c]}),H(`label`,{class:`select`,children:H(`input`,{type:`checkbox`,"aria-label":Q(`select`,{name:n}),checked:e.bulk.selected.value.includes(t),onChange:({currentTarget:n})=>e.bulk.select([t],n.checked)})})]})}
function ap({since:e,due:t,isOverdue:n}){let r=Date.parse(e)
,i=n?1:(me.value-r)/(t?Date.parse(t)-r:rp)
,a=i>=1?`hot`:i>=2/3?`warm`:``
;return H(w,{children:[H(`span`,{class:`time wait ${a}`,children:x(m(e))}),H(`span`,{class:`tide ${a}`,style:{"--t":i.toFixed(2)}})]})}
var op=({agent:e,workbin:t})=>e?G(e):t?o(t):``
;function sp({session:e,readable:t,status:n,preview:r}){let i=N(null)
,a=t&&!r&&(n!==`follow_up`||k.value||en())
;return v(()=>{let t=a
;return ca(e,()=>t).then(e=>{t&&(i.value=e),t&&e?.isSample&&(ta.value=!0)
}),()=>{t=!1
}},[e,a,n===`unassigned`,ia.value]),i.value}
function cp({desk:e,entry:t,found:n}){let{session:i,status:o,queue:s,channel:u,preview:d,overdue:f}=t
,p=sp(t)
,m=t.subject||p?.subject
,h=pf(t)
,g=ff(t,e.agent)
,_=e.chosen.value!==i&&e.store.get(`session.${i}.draft.all`)
,v=[s?L(s):r(t.service),...t.tags.map(l)]
,y=n?.result||(n||o===`wrap_up`)&&Q(`status.${o}`)
;return H(ip,{desk:e,session:i,name:c(a(t.nick)||a(p?.nick)||n?.alias,i),channel:u,class:`${g?`unread`:``} ${n?`hit`:``}`,wait:h?{since:h,due:t.inbox?.reply_by,isOverdue:f}:null,time:H(`time`,{dateTime:t.at,children:n?.time??gn(t.at)}),badges:H(w,{children:[t.mentioned?H(`span`,{class:`count mention`,children:Q(`mentioned`)}):g&&H(`span`,{class:`dot on`,children:H(`span`,{class:`unseen`,children:Q(`unread`)})}),t.undelivered&&H(`span`,{class:`overdue`,children:J(`followUp.undelivered`)}),f&&H(`span`,{class:`overdue`,children:J(`line.overdue`)})]}),children:[m&&H(`span`,{class:`last subject cut`,dir:`auto`,children:m}),n?.snippets||t.readable&&H(`span`,{class:`last opening cut`,dir:`auto`,children:[_?H(`b`,{class:`draft`,children:[J(`line.draft`),` `]}):d?.from_customer===!1&&H(S,{size:`small`}),_||(d??p)?.text]}),H(`span`,{class:`details`,children:[H(fi,{channel:u??void 0,bare:!0}),H(`span`,{class:`cut grow`,children:v.filter(Boolean).join(` · `)}),H(`span`,{class:`cut end`,children:[y,($.value!==`mine`||t.agent!==e.agent)&&op(t)].filter(Boolean).join(` · `)})]})]})}
var lp=`finish`
,up=`finish-menu`
;function dp({one:e}){return H(`span`,{class:`own complete`,children:[H(U,{small:!0,icon:gr,"aria-label":J(`finish.go`),disabled:e.isPending(`conclude`),onClick:fp,children:H(`span`,{class:`word`,children:J(`finish.go`)})}),H(E,{id:up,label:J(`finish.long`),icon:d,form:!0,children:H(pp,{one:e})})]})}
var fp=()=>document.querySelector(`#${lp}`)?.requestSubmit()
;function pp({one:e}){let{service:t,disposition:n,phase:r}=e.facts.value
,i=N(``)
,a=function(e){return(z.value?.services.find(t=>t.service===e)?.dispositions??[]).map(e=>({value:e,label:pr(e)}))}(t)
,o=e.draft(`result`)
,s=e.draft(`finish`)
,c=e.isPending(`conclude`)
,l=t=>{let n=String(new FormData(t).get(`disposition`)??``).trim()
,r=so(a,n)
;if(t.closest(`[popover]`)?.togglePopover(!!n&&a.length>0&&!r),n&&a.length&&!r){let e=a.map(({label:e})=>K(e)).slice(0,8)
;i.value=J(`finish.unknown`,{name:K(n),names:e.join(`, `)});
return}let o=r?.value??n
,s=String(new FormData(t).get(`note`)??``).trim()
;e.complete({...o?{disposition:o}:{},...s?{note:s}:{}})
}
;return H(`form`,{id:lp,class:`conclude`,hidden:r===`done`,onSubmit:e=>{e.preventDefault(),r!==`done`&&l(e.currentTarget)
},children:[H(uo,{name:`disposition`,label:J(`finish.result`),choices:a,text:o.value,hint:n&&pr(n),onText:e=>{o.value=e,i.value=``
},trouble:i.value}),H(sr,{label:J(`finish.note`),name:`note`,lines:2,value:s.value,onInput:({currentTarget:e})=>s.value=e.value}),e.hasModel&&H(ud,{session:e.session,note:s,isAutomatic:r===`wrap-up`}),H(U,{type:`submit`,primary:!0,icon:gr,disabled:c,children:[c?nn(`talk.sending`):J(`finish.go`),` `,H(`kbd`,{children:Y(`finish`)})]}),M(t)?.inbox&&H(`div`,{class:`row`,children:[H(U,{bare:!0,small:!0,disabled:c,popovertarget:`finish-menu`,onClick:()=>e.complete({dismiss:!0}),children:J(`finish.noReply`)}),H(U,{bare:!0,small:!0,icon:dn,disabled:c,popovertarget:`finish-menu`,onClick:()=>e.complete({spam:!0}),children:J(`finish.spam`)})]})]})}
function mp({desk:e,one:t}){let{phase:n,isClosed:r,audience:i,invitedAs:a,service:o}=t.facts.value
;return n===`taking`?H(`p`,{class:`done`,children:J(`done.taking`,{name:K(t.name)})}):n===`wrap-up`&&i===`all`&&!a?H(`div`,{class:`done wrap-up`,children:[H(`p`,{children:J(`done.file`)}),H(pp,{one:t})]}):r?H(hp,{desk:e,one:t}):o?H(gp,{desk:e,one:t}):null}
function hp({desk:e,one:t}){let n={session:t.session}
,{disposition:r,phase:i}=t.facts.value
,{error:a,run:o}=he()
,s=N(null)
,c=mr(()=>e.board.value?.follow_ups).value
,l=i===`reading`||$.value===`follow_up`
,{data:u,problem:d}=nt(async()=>l?B(`GET /v1/follow-ups/{session}`,{path:n}):null,`${l}`,c)
;if(u.value)return H(gd,{desk:e,...n,title:J(`followUp.${u.value.entry.reason}`),reach:d.value?void 0:u.value.reach,problem:d.value?.details,onClose:()=>e.choose(null)});if(s.value)return H(gd,{desk:e,...n,reach:s.value,isReopening:!0,onClose:()=>s.value=null});let f=async()=>s.value=await B(`GET /v1/records/{session}/reach`,{path:n})
;return H(_p,{desk:e,one:t,text:r?J(`done.as`,{result:K(pr(r))}):J(`done.done`),children:[!e.only&&H(U,{onClick:()=>void o(f),children:Q(`reopen`)}),H(mn,{text:a.value})]})}
function gp({desk:e,one:t}){let{session:n}=t
,{parked:r,assigned:i,queue:a,phase:o}=t.facts.value
,s=nt(()=>B(`GET /v1/inbox/{session}`,{path:{session:n}}),n,`${r?.seq} ${i} ${a}`).data.value
,c=s&&[Q(`status.${s.status}`),op(s)].filter(Boolean).join(` · `)
,l=!!r||s?.status===`parked`
,u=k.value&&!e.only&&(o===`reading`||$.value!==`mine`)
,d=at()&&(l||u||s?.status===`waiting`&&du(s))
,f=_r(`inbox`,`watch`,e.isServing)
;return H(_p,{desk:e,one:t,text:r?J(`done.parked`,{due:gn(r.due)}):c??``,children:[u&&H(w,{children:[H(U,{bare:!0,title:J(`done.whyLong`),onClick:()=>t.dialog.value=`routing`,children:J(`done.why`)}),H(`a`,{class:`button`,...f,href:`${f.href}?monitor=${n}`,children:J(`done.coach`)})]}),d&&H(U,{primary:o===`reading`,disabled:e.pulling.value.has(n),onClick:()=>void e.pull(n,i),children:l?J(`workbin.resume`):Q(i?`takeOver`:`take`)})]})}
function _p({desk:e,one:t,text:n,children:r}){let i=T(null)
,a=t.facts.value.phase===`done`
;return v(()=>{a&&document.activeElement===document.body&&i.current?.querySelector(`button`)?.focus()
},[]),H(`div`,{ref:i,class:`done row`,children:[H(`span`,{class:`grow`,children:n}),a&&H(em,{desk:e,one:t,primary:!0}),a&&H(U,{onClick:()=>e.close(t.session),children:J(`done.close`)}),r]})}
function em({desk:e,one:t,primary:n=!1}){let r=e.conversations.value.get(e.order.value.waiting[0]??``)
,i=e.lists.listed.value.filter(({session:e,status:n})=>e!==t.session&&n===`open`)
,a=i.find(({session:t})=>t===e.lists.near(1))??i[0]
,o=r??(a&&{session:a.session,name:c(a.nick,a.session)})
;return!o||e.only?null:H(U,{primary:n,small:!n,class:`next`,onClick:()=>e.choose(o.session),children:H(`span`,{class:`cut`,children:J(`done.next`,{name:K(o.name)})})})}
var tm=(e,t)=>{switch(e.type){case`queued`:case`offered`:case`away`:case`back`:case`stopped`:return null;case`identified`:return t.events.peek().find(({type:e})=>e===`identified`)?.seq===e.seq?null:lo(e,t);case`joined`:return e.party.role===`customer`?null:lo(e,t);case`concluded`:return e.agent===p.value?.agent?null:lo(e,t);case`disposition`:return lo({...e,code:pr(e.code)},t);default:return lo(e,t)}}
,nm=36e5
,rm=8
,im=720*nm
;function am(e){let t=new Date(e+2*nm-1).setMinutes(0,0,0)
,n=t=>{let n=new Date(e)
;return n.setDate(n.getDate()+t),n.setHours(rm,0,0,0)}
,r=(8-new Date(e).getDay())%7
;return[t,n(1),n(r>1?r:r+7)]}
var om=e=>new Date(e-new Date(e).getTimezoneOffset()*6e4).toISOString().slice(0,16)
;function sm({one:e}){return H(E,{label:J(`park.go`),icon:P,worded:!0,children:[H(`p`,{class:`small-text soft`,children:J(`park.hint`)}),am(me.value).map((t,n)=>H(U,{bare:!0,disabled:e.isPending(`park`),"aria-label":J(`park.until`,{due:gn(t,me.value)}),onClick:()=>e.park({due:new Date(t).toISOString()}),children:gn(t,me.value)},n)),H(U,{bare:!0,icon:st,onClick:()=>e.dialog.value=`park`,children:J(`park.options`)})]})}
var cm=e=>z.value?.agents.filter(({units:t})=>t.includes(e))??[]
;function lm({agent:e,nick:t},n){let r=n.some(n=>n.agent!==e&&[n.agent,n.nick].map(j).includes(j(t)))
;return t&&!r?t:e}
var um=e=>e.split(/(?:^|[\s(,;])@(?=\S)/).slice(1)
;function dm(e,t){let n=um(e).map(j).flatMap(e=>{let n=t=>t!==``&&e.startsWith(j(t))&&!/^[-_.@]?[\p{L}\p{N}]/u.test(e.slice(j(t).length))
;return t.filter(({agent:e,nick:t})=>n(e)||n(t)).flatMap(e=>[e.agent,lm(e,t)].filter(n).map(({length:t})=>({agent:e.agent,length:t}))).sort((e,t)=>t.length-e.length)[0]?.agent??[]})
;return[...new Set(n)]}
var fm=e=>/(?:^|[\s(,;])@(\S*)$/.exec(e)?.[1]
,pm=`agent `
,mm=`queue `
,hm=`step `
,gm=e=>(M(e)?.steps??[]).map(({step:e,title:t})=>({value:hm+e,label:t,group:J(`transfer.step`)}))
,_m=`transfer`
;function eh({one:e}){let t=N(``)
,n=N(``)
,r=e.draft(`transfer`)
,i=N(!0)
,a=N(!1)
;gu(a.value);
let o=_u(z.value,p.value?.agent)
,s=e=>o.filter(({value:t})=>t.startsWith(e))
,c=[...s(mm),...gm(e.facts.value.service),...s(pm)]
,l=c.some(({value:e})=>e.startsWith(hm))
,u=a=>{let o=new FormData(a)
,s=String(o.get(`target`)??``).trim()
,l=so(c,s)??c.find(({value:e})=>e.slice(6).toLowerCase()===s.toLowerCase())
;if(c.length&&!l){let e=c.map(({label:e})=>K(e)).slice(0,8)
;n.value=J(`transfer.unknown`,{name:K(s),names:e.join(`, `)});
return}let u=function(e,t){return e.startsWith(hm)?{step:e.slice(5),return:t}:e.startsWith(pm)?{agent:e.slice(6)}:{queue:e.slice(6)}}(l?.value??`${o.get(`kind`)} ${s}`,i.value)
;e.forget(`transfer`),r.value.trim()&&e.model.thread.post({op:`note`,text:r.value.trim()}),e.model.thread.post({op:`transfer`,...u}),r.value=``,t.value=``,n.value=``,a.closest(`[popover]`)?.hidePopover()
}
;return H(E,{id:_m,label:J(`transfer.go`),icon:ar,worded:!0,form:!0,onToggle:e=>a.value=e,children:H(`form`,{class:`transfer`,onSubmit:e=>{e.preventDefault(),u(e.currentTarget)
},children:[!z.value&&H(sr,{label:J(`transfer.kind`),name:`kind`,choices:[{value:`queue`,label:J(`transfer.queue`)},{value:`agent`,label:J(`transfer.colleague`)}]}),H(uo,{name:`target`,label:J(l?`transfer.toOrStep`:z.value?`transfer.to`:`transfer.name`),choices:c,text:t.value,onText:e=>{t.value=e,n.value=``
},trouble:n.value}),H(`p`,{class:`availability`,role:`status`,children:so(o,t.value)?.warning}),so(c,t.value)?.value.startsWith(hm)&&H(`label`,{class:`row`,children:[H(`input`,{type:`checkbox`,checked:i.value,onChange:({currentTarget:e})=>i.value=e.checked}),J(`transfer.return`)]}),H(sr,{label:J(`transfer.note`),name:`word`,lines:2,value:r.value,onInput:({currentTarget:e})=>r.value=e.value}),e.hasModel&&a.value&&H(ud,{session:e.session,note:r,isAutomatic:!0,isTemporary:!0}),H(U,{type:`submit`,primary:!0,children:J(`transfer.go`)})]})})}
var th=30
;function nh({inbox:e,unit:t,service:n},r){let i=e?.assignee
,a=(e,t,n,r)=>({value:e,label:t,status:n,request:r})
,o=cm(t).filter(({agent:e})=>e!==r&&e!==i)
,s=z.value?.queues.filter(e=>e.unit===t)??[]
;return[...i===r?[]:[a(r,J(`assign.me`),``,{op:`pull`,...i&&{from:i}})],...o.map(({agent:e,state:t})=>a(e,G(e),t===`signed_out`?J(`invite.signedOut`):``,{op:`transfer`,agent:e})),...s.map(({queue:e})=>a(e,L(e),J(`assign.queue`),{op:`transfer`,queue:e})),...(M(n)?.steps??[]).map(({step:e,title:t})=>a(e,t,J(`transfer.step`),{op:`transfer`,step:e}))]}
function rh({one:e,me:t}){let n=N(``)
,r=e.facts.value.inbox?.assignee
,i=nh(e.facts.value,t)
,a=po(i,n.value).slice(0,th)
;return H(E,{id:_m,class:`assign`,label:J(`assign.title`),text:r?G(r):J(`assign.go`),icon:_,worded:!0,onToggle:e=>{e||(n.value=``)
},children:[H(`input`,{class:`field`,"aria-label":J(`assign.find`),placeholder:J(`assign.find`),value:n.value,onInput:({currentTarget:e})=>n.value=e.value,onKeyDown:t=>{let[n]=po(i,t.currentTarget.value)
;t.key===`Enter`&&!t.isComposing&&n&&(t.preventDefault(),ln(_m),e.request(n.request))
}}),a.map(({label:t,status:n,request:r})=>H(U,{bare:!0,onClick:()=>e.request(r),children:[H(`bdi`,{class:`cut`,children:t}),` `,H(`span`,{class:`soft small-text`,children:n})]},JSON.stringify(r))),a.length===0&&H(`p`,{class:`soft`,children:pn(`choose.none`)})]})}
function ih({one:e,isServing:t}){return H(E,{label:J(`more.title`),icon:n,children:[t&&H(U,{bare:!0,onClick:()=>e.model.thread.post({op:`close`}),children:J(`more.close`)}),H(U,{bare:!0,onClick:()=>e.leave(),children:J(t?`more.leave`:`more.leaveCoaching`)})]})}
function ah({desk:e}){let t=e.order.value.waiting.length
;return e.only?null:H(U,{bare:!0,small:!0,class:`back`,"aria-label":J(`sheet.back`,{count:t}),onClick:()=>e.choose(null,!1),children:[H(nr,{class:`back-arrow`}),t||``]})}
function oh({desk:e,one:t,onPerson:n}){let{phase:r,invitedAs:i,inbox:a,isClosed:o,data:s}=t.facts.value
,c=X(t.facts.value)
,{value:l}=t.model.events
,u=V(()=>s[`customer.subject`]||aa(l).text,[l])
,d={name:``,identifiers:[],channel:ra(l),forward:{model:t.model,subject:s[`customer.subject`]??``}}
;return H(`header`,{children:[H(ah,{desk:e}),H(`div`,{class:`grow`,children:[H(`h2`,{class:`cut`,dir:`auto`,children:t.name}),H(`p`,{class:`topic cut`,dir:`auto`,title:u,children:u})]}),H(`div`,{class:`actions`,children:[c&&!a&&at()&&H(U,{bare:!0,small:!0,icon:mt,iconLabel:J(`invite.go`),title:J(`invite.long`),onClick:()=>t.dialog.value=`invite`}),c&&mi(z.value?.channels,d).length>0&&H(U,{bare:!0,small:!0,icon:ti,iconLabel:ci(`email.forward`),onClick:()=>e.newMessage.value=d}),c&&a&&H(rh,{one:t,me:e.agent}),!a&&(c||r===`reading`&&!o&&k.value)&&H(eh,{one:t}),t.canPark&&H(sm,{one:t}),c&&a&&H(U,{bare:!0,small:!0,icon:dn,"aria-label":J(`finish.spam`),onClick:()=>t.complete({spam:!0}),children:Q(`spam`)}),c&&H(dp,{one:t}),r===`open`&&i&&H(U,{small:!0,onClick:()=>t.leave(),children:J(`colleague.leave.${i}`)}),r===`open`&&!i&&!a&&H(ih,{one:t,isServing:c})]}),H(U,{small:!0,class:`fold`,icon:ue,iconLabel:J(`person.title`),onClick:n})]})}
function sh({one:e,past:t}){return H(w,{children:[H(`p`,{class:`notice quiet`,children:[H(`span`,{class:`grow`,children:J(`past.title`,{service:r(t.service),day:lt(t.started)})}),H(U,{small:!0,onClick:()=>e.past.value=null,children:J(`past.back`)})]}),H(ch,{session:t.session,through:e.through},t.session)]})}
function ch({session:e,through:t}){let n=N(null)
,r=N(``)
;return v(()=>(fo(e,t).then(e=>n.value=e,e=>r.value=e instanceof tr?A(e.details):String(e)),()=>n.peek()?.dispose()),[e]),n.value?H(pi,{model:n.value,describe:tm}):H(`p`,{class:`roll waits`,role:`status`,children:r.value||J(`past.loads`)})}
var lh=5
,uh=8e3
;function dh(e,t){let n=N(0)
,r=N(``)
,i=t.length>0?document.querySelector(`#write`):null
,a=i?.value===e.value?i.selectionStart:e.value.length
,o=r.value===e.value?void 0:fm(e.value.slice(0,a))
,s=o===void 0?[]:po(t.map(e=>({...e,value:e.agent,label:e.nick||e.agent})),o).slice(0,lh)
,c=Math.min(n.value,s.length-1)
,l=r=>{i&&r&&(i.setRangeText(`${lm(r,t)} `,a-(o?.length??0),a,`end`),e.value=i.value,n.value=0)
}
,u=t=>{if(s.length===0||t.isComposing||t.altKey)return!1;let i={ArrowDown:1,ArrowUp:-1}[t.key]
;if(i)n.value=(c+i+s.length)%s.length;
else if(t.key===`Enter`||t.key===`Tab`)l(s[c]);
else if(t.key===`Escape`)r.value=e.value;
else return!1;return t.preventDefault(),!0}
,d=s.length>0&&H(`div`,{id:`mentions`,class:`menu choices`,role:`listbox`,"aria-label":J(`mention.title`),children:s.map((e,t)=>H(`div`,{id:`mentions-${t}`,role:`option`,tabIndex:-1,"aria-selected":t===c,onPointerDown:e=>e.preventDefault(),onClick:()=>l(e),children:[H(`bdi`,{children:e.label}),` `,H(`span`,{class:`soft small-text`,children:e.agent})]},e.agent))})
;return{onKey:u,suggestions:d,list:d?{id:`mentions`,row:`mentions-${c}`}:void 0}}
function fh({one:{model:e},me:t}){let n=e instanceof sn?Object.entries(e.composing.value):[]
,r=new Set([...n.filter(([,e])=>me.value-e<uh).map(([e])=>e),...[...e.typists.value.keys()].flatMap(t=>e.party(t)?.agent??[])])
;r.delete(t);
let i=[...r].map(e=>K(G(e))).join(`, `)
;return H(`div`,{"aria-live":`polite`,children:i&&H(`p`,{class:`notice replying`,children:J(`sheet.replying`,{names:i,count:r.size})})})}
var ph=e=>JSON.parse(e)
;function mh({name:e}){return H(`p`,{class:`row grow`,children:[H(te,{}),H(`span`,{class:`cut`,dir:`auto`,children:e})]})}
function hh({file:e}){return e.value?H(`div`,{class:`row attached`,children:[H(mh,{name:ph(e.value)[1]}),H(U,{bare:!0,small:!0,iconLabel:J(`responses.noFile`),icon:i,onClick:()=>e.value=``})]}):null}
var gh={choices:5,letters:24}
;function _h(e,t){if(e)return JSON.parse(e);let n=t.split(`
`).map(e=>e.trim()).filter(Boolean)
;if(n.length)return{type:n.length<=gh.choices&&n.every(e=>e.length<=gh.letters)?`quick_replies`:`list`,items:n.map((e,t)=>({id:String(t+1),title:e}))}}
function eg({shown:e,lines:t,isOpen:n}){let r=_h(e.value,t.value)
;return!r&&!n.value?null:H(`div`,{class:`beside`,children:[e.value&&r?H(ga,{content:r}):H(`textarea`,{name:`choices`,class:`field`,dir:`auto`,rows:3,"aria-label":J(`choices.lines`),placeholder:J(`choices.lines`),value:t.value,ref:e=>{e&&!t.peek()&&e.focus()
},onInput:({currentTarget:e})=>{t.value=e.value
}}),H(U,{bare:!0,small:!0,iconLabel:J(`choices.drop`),icon:i,onClick:()=>{e.value=``,t.value=``,n.value=!1
}})]})}
var tg=`responses`
;function ng({finder:e,customer:t,channel:n,onTake:r}){let i=T(null)
,a=e.found.value
,o=e.at.value
;if(v(()=>i.current?.querySelector(`[aria-selected="true"]`)?.scrollIntoView({block:`nearest`}),[o]),!a)return null;let s=a[o]
;return H(`div`,{class:`responses`,children:[H(`div`,{id:tg,ref:i,role:`listbox`,"aria-label":J(`responses.title`),class:`found`,children:[a.map((t,n)=>H(`div`,{id:`${tg}-${n}`,class:`response`,role:`option`,tabIndex:-1,"aria-selected":n===o,onPointerMove:()=>e.at.value=n,onPointerDown:e=>e.preventDefault(),onClick:r,children:[H(`b`,{class:`cut`,dir:`auto`,children:t.shortcut??t.name}),H(`span`,{class:`cut soft`,dir:`auto`,children:t.text})]},t.name)),!a.length&&H(`p`,{class:`soft`,children:J(`responses.none`)})]}),s&&H(rg,{one:s,customer:t,channel:n})]})}
function rg({one:{text:e,content:t,file:n},customer:r,channel:i}){let a=i?.capabilities&&ui(e,t,i.capabilities)
;return H(`div`,{class:`preview`,children:[H(`p`,{class:`small-text soft`,children:J(`responses.seen`,{name:r})}),!a&&H(`div`,{class:`message mine last`,children:H(`div`,{class:`what`,children:[H(to,{text:t?eo(e,t):e,markdown:!i}),t&&H(ga,{content:t}),n&&H(mh,{name:n})]})}),i&&H(ni,{channel:i,text:e,content:t,hasFile:!!n}),H(`p`,{class:`small-text soft how`,children:[H(`kbd`,{children:`↑`}),` `,H(`kbd`,{children:`↓`}),` `,J(`commands.choose`),` `,H(`kbd`,{children:`Enter`}),` `,J(`responses.take`)]})]})}
var ig=e=>e.match(/(?:^|\n)\/([^\n/]*)$/)?.[1]??null
,ag=(e,t)=>e.replace(/\/[^\n/]*$/,()=>t)
,og=class{constructor(e){this.found=O(null),this.at=O(0),this.typed=null,this.answer=Promise.resolve(),this.session=e
}
look(e){e!==this.typed&&(this.typed=e,this.at.value=0,e===null?this.found.value=null:this.answer=this.ask(e))
}
move(e){let{length:t}=this.found.value??[]
;t&&(this.at.value=(this.at.value+e+t)%t)
}
async take(){return await this.answer,this.found.value?.[this.at.value]}
async ask(e){let{responses:t}=await B(`GET /v1/responses`,{query:{session:this.session,q:e}}).catch(()=>({responses:[]}))
;e===this.typed&&(this.found.value=t)
}
}
;function sg(e,{text:t,shown:n,file:r,isOn:i}){let a=V(()=>new og(e),[e])
,o=i?ig(t.value):null
;return v(()=>a.look(o),[a,o]),V(()=>{let e=!1
,o=!1
,s=async()=>{e=!0,a.look(ig(t.peek()));
let i=await a.take()
;i&&(t.value=ag(t.peek(),i.text),n.value=i.content?JSON.stringify(i.content):``,i.file&&(r.value=JSON.stringify([i.name,i.file]))),i&&o&&setTimeout(()=>document.querySelector(`#write`)?.form?.requestSubmit()),e=!1,o=!1
}
;return{finder:a,take:s,onKey:n=>{let r=a.found.peek()
;if(!i||ig(t.peek())===null||r?.length===0)return!1;let c={ArrowDown:1,ArrowUp:-1}[n.key]
;if(c)a.move(c);
else if(_a(n))e?o=!0:s();
else return!1;return n.preventDefault(),!0}}},[a,t,n,r,i])}
function cg({desk:e,one:t,name:n,channel:r}){let{audience:a,inbox:o,unit:s,service:c,phase:l}=t.facts.value
,u=l!==`open`
,d=u||a!==`all`
,f=d?`staff`:t.to.value
,p=f===`staff`
,m=r?.kind===`email`&&!p
,h=K(n)
,g=N(!1)
,_=t.draft(f)
,[v,y,b]=[t.draft(`content`),t.draft(`choices`),t.draft(`file`)]
,{finder:x,take:ee,onKey:S}=sg(t.session,{text:_,shown:v,file:b,isOn:!p})
,C=x.found.value
,ne=t.draft(`quote`)
,E=hi(r)
,D=p?null:E
,O=r?.templates.length&&!p?()=>t.dialog.value=`template`:void 0
,ie=p?void 0:_h(v.value,y.value)
,ae=t.canPark&&!p&&!D
,k=!!o&&ae
,A=p&&(o||M(c)?.inbox)?cm(s).filter(({agent:t})=>t!==e.agent):[]
,oe=dh(_,A)
,j=dm(_.value,A).map(G).join(`, `)
,P=T(null)
,ce=e=>{P.current=e,document.querySelector(`#write`)?.form?.requestSubmit(),P.current=null
}
,le=function(e){let t=e.draft(`began`)
,n=e.draft(`all`).value.trim()!==``
;return re(()=>{t.value=n?t.value||String(e.lastShown):``
}),()=>Math.min(Number(t.value)||1/0,e.lastShown)}(t)
,ue=V(le,[t.dialog.value])
,de=e=>o&&!p?{unless_answered:!0,after:e}:void 0
;re(()=>{e.wantsToWrite&&document.getElementById(`write`)?.focus()
},[]);
let F=e=>{t.fresh.value=void 0;
let n=dm(e,A)
;if(p&&(o||u||n.length>0))return void t.model.thread.post({op:`note`,text:e,mentions:n});let i=le()
,a=m&&r.cc?{cc:si(t.model,t.facts.value.data)}:{}
,s=ne.value&&!p?{reply_to:Number(ne.value)}:{}
,c=t.model.send(function(e,t){return!t||![`quick_replies`,`list`].includes(t.type)||eo(e,t)!==e?e:`${e}
${no(t.items.map(({title:e=``})=>e))}`}(e,ie),{audience:f,...s,...de(i),...a,...ie?{content:ie}:{}})
;p||(b.value&&t.model.files?.addFromResponse(...ph(b.value),de(i)),P.current&&t.afterSending(c,P.current,i),t.draft(`began`).value=``,ne.value=``,b.value=``,v.value=``,y.value=``,g.value=!1)
}
;return re(()=>{d&&(t.to.value=t.draft(`staff`).value?`staff`:`all`)
},[d,_.value]),H(`div`,{class:`writes`,children:[D&&H(li,{obstacle:D,onTemplate:O}),t.hasModel&&!C&&!u&&H(ld,{one:t,onSend:p||D?void 0:F}),C&&H(ng,{finder:x,customer:h,channel:r,onTake:()=>void ee()}),H(fh,{one:t,me:e.agent}),oe.suggestions,H(es,{id:`write`,class:p?`whispers`:``,draft:_,onKey:e=>{if(oe.onKey(e)||S(e)||m&&!e.altKey&&!e.ctrlKey&&!e.metaKey)return!0;if(_a(e)&&(D||e.target.form?.reportValidity()===!1))return e.preventDefault(),!0;let t=e.isComposing?void 0:us(e)?.name
;return!(t===`sendAndPark`&&ae)&&!(t===`sendAndComplete`&&k)?!1:(e.preventDefault(),ce(t===`sendAndPark`?`park`:`conclude`),!0)},list:C?.length?{id:tg,row:`${tg}-${x.at.value}`}:oe.list,disabled:D===`optedOut`,hint:p?J(A.length?`mention.hint`:`write.whisperHint`):m&&!ou()?ci(`email.hint`):nn(`write.hint`),onSend:F,onTyping:n=>{p||e.socket.send({op:`typing`,session:t.session,on:n})
},before:H(w,{children:[H(`div`,{class:`row`,children:[H(`fieldset`,{class:`switch`,children:[H(`legend`,{class:`unseen`,children:J(`write.to`)}),!d&&H(lg,{one:t,to:`all`,label:J(`write.toCustomer`,{name:h})}),H(lg,{one:t,to:`staff`,label:J(`write.toColleagues`),isOnly:d})]}),H(`span`,{class:`grow`}),p&&H(`span`,{class:`small-text soft cut`,children:j?J(`mention.notifies`,{names:j}):J(`write.unseen`,{name:h})})]}),!p&&H(ai,{model:t.model,channel:r,data:t.facts.value.data}),ne.value&&!p&&H(`div`,{class:`row quoting`,children:[H(sa,{model:t.model,seq:Number(ne.value)}),H(U,{bare:!0,small:!0,icon:i,iconLabel:ci(`quote.drop`),onClick:()=>ne.value=``})]})]}),after:H(w,{children:[!p&&H(eg,{shown:v,lines:y,isOpen:g}),!p&&H(hh,{file:b}),r&&!p&&!D&&H(w,{children:[H(ni,{channel:r,text:_.value,content:ie,hasFile:b.value!==``}),H(na,{channel:r,text:_.value,content:ie})]}),H(`div`,{class:`row tools`,children:[!D&&!u&&H(oo,{model:t.model,audience:f,guard:()=>de(le()),low:!0}),!p&&D!==`optedOut`&&H(w,{children:[H(U,{bare:!0,small:!0,icon:ge,iconLabel:J(`responses.open`),onClick:()=>{C||(_.value+=_.value?`
/`:`/`),document.getElementById(`write`)?.focus()
}}),H(U,{bare:!0,small:!0,iconLabel:J(`choices.open`),icon:se,"aria-pressed":g.value,onClick:()=>g.value=!g.value})]}),O&&!D&&H(U,{bare:!0,small:!0,icon:te,iconLabel:ci(`template.title`),onClick:O}),H(`span`,{class:`grow small-text soft cut key-hint`,children:!d&&!ae&&!D&&J(p?`write.back`:`write.how`,{key:Y(`whisper`)})}),ae&&H(U,{bare:!0,small:!0,class:`send-and-park`,title:Y(`sendAndPark`),onClick:()=>ce(`park`),children:H(`span`,{class:`cut`,children:J(`park.send`)})}),k&&H(U,{bare:!0,small:!0,class:`send-and-park`,title:Y(`sendAndComplete`),onClick:()=>ce(`conclude`),children:H(`span`,{class:`cut`,children:J(`finish.send`)})}),H(U,{type:`submit`,primary:!0,small:!0,class:`send`,disabled:D!==null,children:[p?J(`write.whisper`):nn(`write.send`),` `,H(tt,{mirror:!0})]})]})]})}),r&&t.dialog.value===`template`&&H(ii,{templates:r.templates,onSend:e=>t.model.thread.post({op:`send`,...e,...de(ue)}),onClose:()=>t.dialog.value=null})]})}
function lg({one:e,to:t,label:n,isOnly:r}){return H(`label`,{children:[H(`input`,{type:`radio`,name:`audience`,value:t,checked:r||e.to.value===t,onChange:()=>e.to.value=t}),t===`staff`&&H(cn,{size:`small`}),H(`span`,{class:`cut`,children:n})]})}
var ug={transfer:`transfer.go`,conclude:`finish.go`,leave:`more.leave`,close:`more.close`,pull:`assign.me`,accept:`offer.accept`,consult:`invite.go`,end_consult:`colleague.remove`,park:`park.go`,tags:`tags.title`}
,dg=(e,{frame:t})=>t.op===`consult`||t.op===`transfer`?od(e):A(e)
;function fg(e){let t=ug[e.frame.op]
;return oa(e)??(t?J(t):e.frame.op)}
var pg=`conversation-tags`
;function mg({desk:e,one:t,onPerson:n}){let{model:i}=t
,{service:a,queue:o,phase:s,thread:c,audience:l,data:u,wasMentioned:d,isClosed:f}=t.facts.value
,p=gi(i)
;gg(t);
let m=s===`open`&&l===`all`
,h=e=>{t.to.value=`all`,t.draft(`quote`).value=String(e),document.getElementById(`write`)?.focus()
}
,{name:g}=t
,_=X(t.facts.value)
,v=_&&t.facts.value.inbox?.reply_due
,y=()=>t.dialog.value=null
,b=$.value===`all`&&!e.isActive(t.session)&&I.value.q
,x=[a&&r(a),o&&L(o)].filter((e,t,n)=>e&&n.indexOf(e)===t)
;return H(`section`,{class:`sheet`,"aria-label":J(`sheet.title`,{name:g}),children:[H(oh,{desk:e,one:t,onPerson:n}),H(`div`,{class:`about`,children:[H(fi,{channel:t.facts.value.channel}),p?.kind===`email`&&H(`bdi`,{class:`address cut`,children:ri(p.address)}),ce(u)&&H(`span`,{class:`left-message`,children:J(`sheet.leftMessage`)}),H(`span`,{class:`soft cut`,children:x.join(`, `)}),H(_g,{one:t}),H(`span`,{class:`grow`}),v&&H(`span`,{class:`soft`,children:J(`sheet.replyDue`,{due:gn(v)})})]}),b&&H(nf,{one:t,q:b}),c&&H(lf,{one:t,thread:c}),t.past.value?H(sh,{one:t,past:t.past.value}):H(pi,{model:i,describe:s===`reading`?lo:tm,canWrite:m,onQuote:m&&p?.capabilities?.quotes?h:void 0,Below:t.hasModel?dd:void 0,unread:t.fresh.value,pinned:t.pinned.value,children:[H(io,{model:i}),H(_o,{model:i,explain:dg,describeWrite:fg,onEdit:(e,n)=>t.writeAgain(e,n),actions:e=>H(t_,{one:t,entry:e})}),H(ns,{model:i,explain:A})]}),H(n_,{desk:e,one:t}),s!==`open`&&H(mp,{desk:e,one:t}),(s===`open`||d&&!f)&&H(hg,{desk:e,one:t,channel:p}),s===`done`&&t.isHeld&&H(pp,{one:t}),_&&t.dialog.value===`invite`&&H(sd,{one:t,onClose:y}),_&&t.dialog.value===`park`&&H(md,{one:t,onClose:y}),t.dialog.value===`routing`&&H(_d,{session:t.session,name:g,onClose:y})]})}
function hg({desk:e,one:t,channel:n}){let r=(_n(t.facts.value.channel)?.kind??`email`)===`email`
;return n===void 0&&r?H(`p`,{class:`done`,children:Q(`loading`)}):H(cg,{desk:e,one:t,name:t.name,channel:n??null})}
function gg(e){let{last:t,customer:n,inbox:r,channel:i}=e.facts.value
,a=(r||i)&&t?.by===n?t.seq:0
;v(()=>{let t=requestAnimationFrame(()=>{let t=document.querySelector(`.sheet .log [data-seq="${a}"]`)
,n=t?.closest(`.roll`)
;!t||!n||e.pinned.peek()||t.clientHeight<n.clientHeight/2||t.getBoundingClientRect().top<n.getBoundingClientRect().top&&t.scrollIntoView()
})
;return()=>cancelAnimationFrame(t)},[a])
}
function _g({one:e}){let{tags:t,unit:n,phase:r}=e.facts.value
,i=r===`open`||r===`wrap-up`
;return H(ho,{id:pg,label:J(`tags.title`),addLabel:J(`tags.add`),tags:t,available:ft(n),onChange:i?t=>e.request({op:`tags`,...t}):void 0})}
var e_=[410,413,422]
;function t_({one:e,entry:t}){let{state:n,tried:r,frame:i,refusal:a}=t
;return i.op===`send`?n===`refused`&&!e_.includes(a?.status??0)?H(U,{small:!0,onClick:()=>e.model.resend(t),children:J(a?.code===`already_answered`?`pending.anyway`:`pending.again`)}):n!==`sending`||r?null:H(U,{bare:!0,small:!0,onClick:()=>e.writeAgain(e.model.withdraw(t),t),children:J(`pending.back`)}):null}
function n_({desk:e,one:n}){let{closesAt:r,phase:i,here:a,customer:o,email:s,inbox:c,parked:l}=n.facts.value
,u=r?Math.max(0,(Date.parse(r)-me.value)/1e3):0
;return h.value?i===`open`?c&&l?H(`p`,{class:`notice quiet`,children:[H(`span`,{class:`grow`,children:J(`done.parked`,{due:gn(l.due)})}),H(U,{bare:!0,small:!0,onClick:()=>void e.pull(n.session,c.assignee),children:J(`workbin.resume`)}),H(em,{desk:e,one:n})]}):gs(n.facts.value)?H(`p`,{class:`notice overdue`,children:[H(hn,{}),J(`sheet.overdue`,{name:K(n.name)})]}):r?H(`p`,{class:`notice`,children:J(`sheet.closes`,{time:x(u)})}):a.get(o)?.away?H(`p`,{class:`notice quiet`,children:[H(s?ti:cn,{}),J(s?`sheet.awayEmail`:`sheet.away`,{name:K(n.name),email:K(s?.address??``)})]}):null:null:H(`p`,{class:`notice`,role:`status`,children:[H(pe,{}),H(`span`,{children:[H(`b`,{children:J(`lost.since`,{time:on(t.value)})}),` `,J(`lost.writeOn`)]})]})}
function r_(e){let{value:t}=e.facts
,n=X(t)&&at()&&!t.inbox
,r=(t.phase===`open`||t.phase===`wrap-up`)&&ft(t.unit).length>0
,i=n?t.consults.filter(({agent:e})=>e):[]
;return[n&&{label:J(`invite.long`),icon:mt,key:`invite`,run:()=>e.dialog.value=`invite`},e.canPark&&{label:J(`park.long`),icon:fn,key:`park`,run:()=>e.dialog.value=`park`},r&&{label:J(`tags.add`),icon:ht,key:`tag`,run:()=>ln(`conversation-tags`)},...i.flatMap(t=>nu(e,t)).map(({label:e,run:t})=>({label:e,run:t,icon:_}))].filter(e=>e!==!1).map(e=>({...e,group:`here`}))}
function i_(e){let t={name:``,identifiers:[]}
;return!at()||mi(z.value?.channels,t).length===0?[]:[{group:`others`,label:ci(`new.title`),icon:tn,run:()=>e.newMessage.value=t}]}
var a_=[`break`,`lunch`,`after call work`,`training`]
;function o_(e){let t={break:`reason.break`,lunch:`reason.lunch`,"after call work":`reason.after`,training:`reason.training`,no_answer:`reason.noAnswer`}
;return Object.hasOwn(t,e)?J(t[e]):e}
var s_=()=>z.value?.reasons.length?z.value.reasons:a_
;function c_({desk:e,onCommands:t}){let{value:n}=e.own
,{value:r}=e.wanted
,i=n?.state===`ready`
,a=e.socket.state.value===`connected`&&!r
,o=`${(r??n?.state)===`ready`?J(`own.ready`):J(`own.notReady`)}${!i&&n?.reason&&!r?`: ${o_(n.reason)}`:``}`
;return H(`header`,{children:[H(`span`,{class:`own`,children:[H(U,{id:`ready`,small:!0,"aria-pressed":i,title:J(i?`own.rest`:`own.go`),onClick:()=>{eu(),e.go(i?`not_ready`:`ready`)
},children:[H(`span`,{class:`dot ${i&&a?`on`:``}`}),H(`span`,{class:`cut`,children:a||!n?H(`b`,{children:o}):J(`own.unsure`,{state:o})})]}),H(E,{label:J(`own.menu`),icon:d,children:[H(U,{bare:!0,onClick:()=>void e.go(`ready`),children:J(`own.ready`)}),s_().map(t=>H(U,{bare:!0,onClick:()=>void e.go(`not_ready`,t),children:[J(`own.notReady`),`: `,o_(t)]},t))]})]}),H(`span`,{class:`grow`}),i_(e).map(({label:e,run:t})=>H(U,{bare:!0,small:!0,icon:ie,iconLabel:J(`list.compose`),onClick:t},e)),H(U,{bare:!0,small:!0,class:`commands`,icon:b,onClick:t,children:[H(`span`,{class:`unseen`,children:J(`commands.title`)}),H(`kbd`,{children:Y(`commands`)})]})]})}
function l_({desk:e}){let{state:t,reason:n}=e.own.value??{}
;return t!==`not_ready`||n!==`no_answer`?null:H(`div`,{class:`no-answer`,role:`alert`,children:[H(`p`,{children:J(`own.noAnswer`)}),H(U,{small:!0,disabled:e.wanted.value!==null,onClick:()=>void e.go(`ready`),children:J(`own.go`)})]})}
var u_=()=>document.getElementById(`write`)?.focus()
;function d_(e,t){return[...f_(e,t),...p_(e,t),...m_(e),...i_(e),...function(e){let t=e.lists.assigned.value.filter(({status:e})=>e===`parked`)
,n=(t,n)=>({session:r,nick:i})=>({group:`others`,label:J(t,{name:c(i,r)}),icon:n,run:()=>void e.pull(r)})
;return[...t.map(n(`workbin.resumeWhom`,fn)),...fu(e).map(n(`pull.takeWhom`,P))]}(e)]}
function f_(e,t){let{value:n}=e.current
;if(!n)return[];let{phase:r,inbox:a}=n.facts.value
,o=X(n.facts.value)
;return[o&&{group:`here`,label:J(a?`assign.title`:`transfer.long`),icon:ar,key:`transfer`,run:()=>ln(`transfer`)},o&&{group:`here`,label:J(`write.toColleagues`),icon:cn,key:`whisper`,run:()=>function(e){let{value:t}=e.current
;t&&(t.to.value=t.to.value===`staff`?`all`:`staff`),u_()
}(e)},(o||r===`wrap-up`)&&{group:`here`,label:J(`finish.long`),icon:gr,key:`finish`,run:h_},...r_(n),o&&!!a&&{group:`here`,label:J(`finish.spam`),icon:dn,run:()=>n.complete({spam:!0})},o&&!a&&{group:`here`,label:J(`more.close`),icon:i,run:()=>n.model.thread.post({op:`close`})},r===`open`&&!a&&{group:`here`,label:J(o?`more.leave`:`more.leaveCoaching`),icon:gt,run:()=>n.leave()},{group:`here`,label:J(`person.long`),icon:rr,key:`person`,run:()=>t.showPerson()},r===`done`&&{group:`here`,label:J(`done.close`),icon:i,run:()=>e.close(n.session)}].filter(e=>e!==!1)}
function p_(e,t){let[n]=e.offers.value
,r=n?c(n.nick,n.session):``
;return[n!==void 0&&{group:`self`,label:J(`offer.acceptWhom`,{name:r}),icon:gr,key:`accept`,run:()=>e.accept(n)},n!==void 0&&{group:`self`,label:J(`offer.declineWhom`,{name:r}),icon:i,key:`decline`,run:()=>e.decline(n)},{group:`self`,label:J(`own.toggle`),icon:P,key:`ready`,run:()=>function(e){e.go(e.own.value?.state===`ready`?`not_ready`:`ready`)
}(e)},...s_().map(t=>({group:`self`,label:`${J(`own.notReady`)}: ${o_(t)}`,icon:P,run:()=>void e.go(`not_ready`,t)})),...Object.keys(gl).filter(e=>e!==_l.value).map(e=>({group:`self`,label:J(`sound.${e}`),icon:er,run:()=>function(e){_l.value=e,hl.set(`loudness`,e),ol(gl[e])
}(e)})),{group:`self`,label:J(`keys.title`),icon:se,key:`keys`,run:t.showKeys},{group:`self`,label:J(`own.signOut`),icon:tt,run:()=>void ei()}].filter(e=>e!==!1)}
function m_(e){let t=t=>()=>{let n=e.lists.near(t)
;n&&e.choose(n)
}
,n=e.held.value.map(t=>{let{last:n}=t.facts.value
,r=n?`, ${n.text.slice(0,60)}`:``
;return{group:`others`,label:`${t.name}${r}`,icon:ir,run:()=>e.choose(t.session)}})
;return[{group:`others`,label:J(`keys.next`),icon:d,key:`next`,run:t(1)},{group:`others`,label:J(`keys.previous`),icon:an,key:`previous`,run:t(-1)},...n,...e.lists.assigned.value.map(({session:t,nick:n,subject:r})=>({group:`others`,label:[c(n,t),r].filter(Boolean).join(`, `),icon:ir,run:()=>e.choose(t)})),...au.map(e=>({group:`others`,label:Q(`view.go`,{name:Q(`view.${e}`)}),icon:se,run:()=>q(su(e),{step:!0})}))]}
function h_(){let e=document.getElementById(lp)
;e?.contains(document.activeElement)?fp():e?.checkVisibility()?e.querySelector(`input`)?.focus():ln(up)
}
function g_({name:e,nth:t},n,r){let i={commands:r.showCommands,write:u_,part:__}
;if(i[e])return i[e](),!0;if(e===`nth`&&t){let e=n.lists.near(t,!0)
;return e&&n.choose(e),e!==void 0}let a=d_(n,r).find(({key:t})=>t===e)
;return a?.run(),a!==void 0}
function __(){let e=[document.querySelector(`.line.here`)?`.line.here`:`#ready`,`.roll`,`#write`,`.side button, .side input`].map(e=>document.querySelector(e)).filter(e=>e?.checkVisibility())
;e[(e.findIndex(e=>e?.closest(`aside, .roll, .composer`)?.contains(document.activeElement))+1)%e.length]?.focus()
}
function e1({desk:e}){let{value:t}=e.newMessage
;return t?H(ea,{recipient:t,onStarted:t=>e.showAssigned(t),onClose:()=>e.newMessage.value=null}):null}
function t1({desk:e}){return e.trouble.value?H(`p`,{class:`toast`,role:`alert`,children:[e.trouble.value,H(U,{bare:!0,small:!0,icon:i,iconLabel:J(`trouble.close`),onClick:()=>e.trouble.value=``})]}):null}
function n1({one:e}){let{nick:t,contact:n,data:r}=e.facts.value
,{name:i}=e
,a=Object.entries(n).filter(([e,n])=>e!==`name`||n!==t)
;return H(`section`,{class:`contact-section`,children:[H(`div`,{class:`row who`,children:[H(dt,{name:i,class:`big`}),H(`div`,{class:`grow`,children:[H(`h2`,{dir:`auto`,children:i}),H(r1,{facts:e.facts.value})]})]}),H(`dl`,{class:`facts`,children:[...a,...Object.entries(r)].map(([e,t])=>H(ma,{name:e,value:t},e))})]})}
function r1({facts:{identity:e,link:t}}){let n=e!==``||t?.verified
;return H(`p`,{class:`small-text soft row`,children:[n?H(ct,{size:`small`,class:`proved`}):H(rr,{size:`small`}),H(`span`,{class:`cut`,children:e?J(`person.proved`,{identity:K(e)}):J(n?`person.verified`:`person.said`)})]})}
function i1({desk:e,one:t}){let{link:n,nick:r,unit:i,contact:a,data:o,phase:s,channel:c,invitedAs:l,isClosed:u,inbox:d}=t.facts.value
,{session:f}=t
,p=t.through!==``
,m=p||!k.value?f:``
,h=ua(n?.contact_id??f,m,`${n?.seq} ${d?.assignee} ${s===`reading`}`)
,g=n?.previous
,{value:_}=h.profile.data
,v=c!==``&&!_&&!!h.profile.problem.value
,{data:y}=nt(async()=>v?la(f):null,`${f} ${v}`)
,b=y.value?.address
,x=b?[{kind:`channel`,scope:c,value:b,verified:!1}]:[]
,ee={name:_?.attributes.name??r,identifiers:_?.identifiers??x,channel:c}
;return H(pa,{contact:h,conversation:{session:f,name:t.name,unit:i,attributes:a,revision:JSON.stringify([n?.seq,h.profile.data.value?.version,o])},status:H(r1,{facts:t.facts.value}),actions:H(_i,{recipient:ee,onOpen:t=>e.newMessage.value=t}),rareActions:!l&&(s!==`reading`||k.value)&&H(di,{session:f,name:t.name,isOnChannel:c!==``,revision:u}),readOnly:!p&&!k.value,selected:t.past.value?.session,onOpen:n=>{m?t.past.value=n:e.choose(n.session)
},children:[b&&H(ma,{name:`channel`,value:ri(b)}),Object.entries(o).map(([e,t])=>H(ma,{name:e,value:t},e)),g&&H(fa,{label:J(`person.previous`),children:[G(g.agent),`, `,or(g.at)]})]})}
function a1({one:e}){let{here:t,me:n,consults:r}=e.facts.value
,i=[...t.values()].filter(({role:e})=>e!==`flow`)
;if(i.length===0)return null;let a=({role:t,nick:n})=>t===`customer`?c(n,e.session):n??``
;return H(`section`,{children:[H(`h2`,{children:J(`people.title`)}),H(`ul`,{class:`people`,children:[i.map(t=>H(`li`,{class:o1(t)?`unseen-by-customer`:``,children:[H(dt,{name:a(t),highlighted:t.party===n,...t.role===`bot`?{icon:rn}:{}}),H(`span`,{class:`grow cut`,dir:`auto`,children:t.party===n?J(`people.you`):a(t)}),H(`span`,{class:`small-text soft`,children:s1(t,e)}),X(e.facts.value)&&r.filter(({agent:e})=>e===t.agent).map(t=>H(ru,{one:e,consult:t},t.consult))]},t.party)),r.filter(({agent:e})=>!e).map(t=>H(iu,{one:e,consult:t},`invitation ${t.consult}`))]})]})}
var o1=({audience:e=`all`})=>e!==`all`
;function s1(e,t){if(e.away)return J(`people.away`);if(t.model.typists.value.has(e.party))return J(`people.writes`);let n=t.facts.value.consults.find(({agent:t})=>t===e.agent)
;return n?J(`people.${n.mode}`):e.audience===`supervisors`?J(`people.watches`):o1(e)?J(`people.coaches`):e.role===`customer`?J(`people.customer`):e.party===t.facts.value.me?J(`people.youAnswer`):J(e.role===`bot`?`people.bot`:`people.answers`)}
function c1({desk:e,one:t,isOpen:n,onClose:r}){let{phase:a,isClosed:o,service:s}=t.facts.value
;return H(`aside`,{tabIndex:0,class:`side ${n?`open`:``}`,"aria-label":J(`person.title`),children:[H(U,{bare:!0,small:!0,class:`fold`,icon:i,iconLabel:J(`person.close`),onClick:r}),at()&&a!==`taking`&&s?H(i1,{desk:e,one:t}):H(w,{children:[H(n1,{one:t}),!at()&&H(of,{one:t},t.session)]}),a===`open`&&M(s)?.assist&&H(cd,{one:t}),!o&&H(a1,{one:t}),(!e.isActive(t.session)||$.value===`all`)&&!e.only&&H(rf,{one:t})]})}
var l1=()=>new URLSearchParams(location.hash.slice(1)).get(`session`)?.trim().toLowerCase()||null
,u1=O(l1())
;addEventListener(`hashchange`,()=>u1.value=l1());
function d1({desk:e,session:t}){v(()=>de(()=>e.socket.lastReceivedAt),[e]);
let n=N(!1)
,{value:r}=e.current
,i=e.offers.value.find(e=>e.session===t)
;return H(`div`,{class:`staff desk embedded`,children:[H(`main`,{children:[r&&!i?H(`div`,{class:`panel`,"data-phase":r.facts.value.phase,"data-session":t,children:[H(mg,{desk:e,one:r,onPerson:()=>n.value=!n.value}),H(c1,{desk:e,one:r,isOpen:n.value,onClose:()=>n.value=!1})]}):H(`section`,{class:`sheet wide`,"aria-label":J(`empty.title`),children:H(`div`,{class:`empty`,children:i?H(`ul`,{"aria-label":J(`offer.title`),children:H(ps,{offer:i,rings:!0,onAccept:()=>e.accept(i),onDecline:()=>e.decline(i)})}):H(`p`,{role:`status`,children:J(`embedded.notYours`)})})}),H(t1,{desk:e})]}),H(e1,{desk:e}),H(`footer`,{class:`status ${h.value?``:`lost`}`,children:[H(`h1`,{class:`unseen`,children:`Holdfast`}),H(`span`,{class:`grow`}),H(ae,{state:e.socket.state.value})]})]})}
var f1=50
,p1=20
;async function m1(e,t){let n={entries:[],cursor:``,partial:!1}
;for(let r=0
,i=0
;r<t&&i<t*p1;i+=1){let t=await B(`GET /v1/inbox`,{query:{...e,cursor:n.cursor,limit:f1}}).catch(e=>{if(!(e instanceof tr&&e.details.field===`view`))throw e})
;if(!t||(n.entries.push(...t.entries),n.partial||=t.partial,n.cursor=t.cursor??``,!n.cursor))break;t.entries.length>0&&(r+=1)
}return n}
var h1=class extends y{constructor(e,t=1){let n=t
;super(()=>Promise.all(e.map(e=>m1(e,n)))),this.entries=u(()=>this.data.value?.flatMap(({entries:e})=>e)??[]),this.showMore=()=>{n+=1,this.load()
}
}
}
,g1=[`waiting`,`answered`,`filing`,`finished`]
;function _1({phase:e,since:t}){return e===`done`?`finished`:e===`wrap-up`?`filing`:t||e===`taking`?`waiting`:`answered`}
var e0={waiting:(e,t)=>t0(e.since??`~`,t.since??`~`),answered:(e,t)=>t0(t.last?.at??``,e.last?.at??``),filing:(e,t)=>t0(e.last?.at??``,t.last?.at??``),finished:(e,t)=>t0(t.doneAt,e.doneAt)}
,t0=(e,t)=>e<t?-1:+(e>t)
;function n0(e){let t=t=>e.filter(({facts:e})=>_1(e)===t).sort((e,n)=>e0[t](e.facts,n.facts)).map(({session:e})=>e)
;return{waiting:t(`waiting`),answered:t(`answered`),filing:t(`filing`),finished:t(`finished`)}}
function r0(e){let t
;return u(()=>{let n=e()
;return t=t&&g1.every(e=>String(n[e])===String(t?.[e]))&&t?t:n})}
function i0(e,t){let n=new Set(g1.flatMap(e=>t[e]))
,r=new Set(g1.flatMap(t=>e[t]))
,i=i=>[...e[i].filter(e=>n.has(e)),...t[i].filter(e=>!r.has(e))]
;return{waiting:i(`waiting`),answered:i(`answered`),filing:i(`filing`),finished:i(`finished`)}}
var a0=5e3
,o0=6e4
,s0=[`pointermove`,`pointerdown`,`keydown`,`focus`]
,c0=Date.now()
;for(let e
 of s0)addEventListener(e,()=>c0=Date.now());
var l0=()=>!document.hidden&&Date.now()-c0<o0
;function u0(e,t){c0=Date.now();
let n=!1
,r=()=>{(n=!l0())||e()
}
,i=()=>{n&&r()
}
,a=setInterval(r,t)
;for(let e
 of s0)addEventListener(e,i);
return()=>{clearInterval(a);
for(let e
 of s0)removeEventListener(e,i)
}}
function d0({desk:e,one:t,brief:n}){let{last:r,since:i,phase:a,customer:o,invitedAs:s,channel:c}=t.facts.value
,{value:l}=t.unread
,{name:u}=t
,d=t.model.typists.value.has(o)
,f=r?.by===t.facts.value.customer
,p=V(()=>r?f?ro(r):co(r.text):``,[r,f])
,m=e.chosen.value===t.session||a===`done`?``:t.unsent
,h=m||(d?J(`line.writes`):a===`taking`?J(`line.taking`):p)
,g=H(`span`,{class:`last cut ${d?`writes`:``}`,dir:`auto`,children:[m&&H(`b`,{class:`draft`,children:[J(`line.draft`),` `]}),h]})
,_=gs(t.facts.value)
;return H(ip,{desk:e,session:t.session,name:u,channel:c,class:`${n?`brief`:``} ${l?`unread`:``}`,wait:i&&!n?{since:i,isOverdue:_}:null,time:r&&gn(r.at),badges:H(w,{children:[l>0&&H(`span`,{class:`count`,children:[l,H(`span`,{class:`unseen`,children:[` `,J(`line.unread`,{count:l})]})]}),H(fi,{channel:c,bare:!0}),_&&H(`span`,{class:`overdue`,children:J(`line.overdue`)}),s&&H(`span`,{class:`invited ${s}`,children:J(`invite.${s}`)}),n&&g]}),children:!n&&g})}
var f0=W(async()=>(await R(async()=>{let{default:e}=await import(`./review-Review.js`)
;return{default:e}},__vite__mapDeps([27,1,2,28]),import.meta.url)).default)
,p0=8e3
,m0=50
;function h0(e,{agent:t=``,queue:n=``}){return{mine:[{view:e,agent:t}],team:[{view:`waiting`,queue:n},{view:`unattended`,queue:n}],open:[{view:e,agent:t,queue:n}],snoozed:[{view:`parked`,agent:t}],follow_up:[{view:e}]}[e]}
function g0(e,t,n){let r=h0(t,I.value)
,i=V(()=>n?e.lists.mine:new h1(r),[JSON.stringify(r)])
,a=mr(()=>pu(e)[t]).value
,o=()=>n||e.bulk.selected.peek().length>0||void i.load()
;return v(()=>(i.load(),n?void 0:()=>i.cancel()),[i,n||e.lists.revision.value]),v(()=>{let e=t===`follow_up`||!a||i.entries.peek().length===0
;i.data.peek()&&(l0()||e&&!document.hidden)&&o()
},[a]),v(()=>u0(o,a0),[i]),i}
function _0({session:e,name:t,facts:n}){let{service:r,queue:i,channel:a,assigned:o,tags:s,overdue:c,phase:l}=n.peek()
,u=l===`done`?`closed`:l===`wrap-up`?`wrap_up`:`active`
;return{...uf,session:e,nick:t,service:r,queue:i,status:u,channel:a||null,agent:o||null,tags:[...s],overdue:!!c}}
function ev({desk:e,view:t}){let{value:n}=I
,r=t===`mine`&&(n.agent??e.agent)===e.agent
,i=g0(e,t,r)
,a=function(e){let t=T(void 0)
,{value:n}=e.lists.assigned
;return t.current=[...n,t.current].find(t=>t?.mentioned&&t.session===e.chosen.value),t.current?[t.current,...n]:n}(e)
,o=N(m0)
,{order:s,onPointer:c,onRest:l}=rv(e)
,u=e=>_f(e,n)
,d=t===`open`&&k.value?e.board.value:null
,f=d?mf(d).filter(u):[]
,p=np(function(e,t){let n=T(t)
,r=[...t]
;return n.current.forEach((t,n)=>{e.bulk.selected.value.includes(t.session)&&!e.isActive(t.session)&&!r.some(({session:e})=>e===t.session)&&r.splice(n,0,t)
}),n.current=r,r}(e,[...f.slice(0,o.value),...r?a:i.entries.value]).filter(u),r)
,m=p.flatMap(([,e])=>e)
,h=t=>s[t].flatMap(t=>e.conversations.value.get(t)??[]).filter(e=>u(_0(e))&&!m.some(({session:t})=>t===e.session))
,g=r?[`waiting`,`answered`,`filing`]:[`waiting`]
,_=r?[`finished`]:[]
,v=[...g.flatMap(h).map(_0),...m,..._.flatMap(h).map(_0)]
;re(()=>{e.lists.listed.value=v
});
let y=t=>H(tv,{class:t,title:J(`list.${t}`),children:h(t).map(n=>H(d0,{desk:e,one:n,brief:t!==`waiting`},n.session))},t)
,b=f.length>o.value||i.data.value?.some(({cursor:e})=>e)
;return H(`div`,{class:`scroll`,onPointerMove:c,onPointerLeave:l,onFocusIn:c,onFocusOut:l,children:[g.map(y),p.map(([t,n])=>H(tv,{class:`entries`,title:Q(`group.${t}`),children:n.map(t=>H(cp,{desk:e,entry:t},t.session))},t)),b&&H(U,{bare:!0,small:!0,class:`more`,onClick:()=>{o.value+=m0,i.showMore()
},children:Q(`more`)}),_.map(y),H(nv,{listing:i,view:t,isEmpty:v.length===0&&!b,omitted:d?d.more.waiting+d.more.open:0}),t===`follow_up`&&H(f0,{})]})}
function tv({title:e,class:t,children:n}){return n.length===0?null:H(`section`,{class:t,"aria-label":e,children:[H(`h2`,{children:[H(`b`,{children:e}),` `,n.length]}),H(`ul`,{children:n})]})}
function nv({listing:e,view:t,isEmpty:n,omitted:r}){let[i,a]=[e.data.value,e.problem.value]
;if(a)return H(mn,{text:oe()?_e(a):``});let o=[...gf,`text`].some(e=>I.value[e])
,s=[n&&Q(i?o?`empty.filtered`:`empty.${t}`:`loading`),i?.some(({partial:e})=>e)&&Q(`partial`),r>0&&Q(`omitted`,{count:r})]
;return H(`p`,{class:`remarks`,"aria-live":`polite`,children:s.filter(Boolean).join(` `)})}
function rv(e){let t=N(!1)
,n=T(e.order.peek())
,r=T(void 0)
,{value:i}=e.order
;n.current=t.value?i0(n.current,i):i;
let a=()=>{clearTimeout(r.current),t.value=!1
}
;return v(()=>a,[]),{order:n.current,onPointer:()=>{clearTimeout(r.current),r.current=setTimeout(a,p0),t.value=!0
},onRest:a}}
var iv=[`late`,`overdue`,`waiting`,`active`,`wrap_up`,`open`]
;function av(){let{queues:e=[],services:t=[],channels:n=[],agents:i=[],units:a=[]}=z.value??{}
,o=$.value!==`mine`||k.value
;return{state:iv.map(e=>({value:e,label:Q(`status.${e}`,{time:fe(_t.value)})})),queue:e.map(({queue:e})=>({value:e,label:L(e)})),service:t.map(({service:e})=>({value:e,label:r(e)})),channel:[{value:`web`,label:Q(`filter.web`)},...n.map(({channel:e})=>({value:e,label:un(e)}))],agent:o?i.map(({agent:e})=>({value:e,label:G(e)})):[],unit:a.map(({unit:e,title:t})=>({value:e,label:t||e}))}}
function ov(){let[e,t]=[I.value,av()]
,n=e.text??``
,r=()=>q({...su(`all`),q:n.trim()},{step:!0})
;return H(w,{children:[H(`div`,{class:`find`,role:`search`,children:[H(b,{}),H(`input`,{type:`search`,dir:`auto`,"aria-label":Q(`search`),placeholder:Q(`search`),value:n,onInput:({currentTarget:e})=>q({text:e.value}),onKeyDown:e=>e.key===`Enter`&&!e.isComposing&&r()}),H(E,{label:Q(`filter`),icon:it,class:`bare`,form:!0,lazy:!0,children:H(`form`,{children:gf.filter(e=>t[e].length>1).map(n=>H(sr,{label:Q(`filter.${n}`),emptyLabel:Q(`filter.any`),choices:t[n],value:e[n]??``,onChange:({currentTarget:e})=>q({[n]:e.value})},n))})})]}),H(`div`,{class:`chips`,children:[gf.filter(t=>e[t]).map(n=>{let r=t[n].find(({value:t})=>t===e[n])?.label??e[n]??``
;return H(`button`,{type:`button`,class:`chip`,"aria-label":Q(`filter.remove`,{label:r}),onClick:()=>q({[n]:``}),children:[r,H(i,{size:`small`})]},n)}),n!==``&&H(U,{small:!0,icon:b,onClick:r,children:Q(`search.all`)})]})]})}
function sv({desk:e,onCommands:t}){let n=$.value===`contacts`?`mine`:$.value
;re(()=>e.bulk.clear(),[n]);
let{value:r}=e.offers
;return H(`aside`,{class:`lines`,"aria-label":J(`list.title`),children:[H(`h1`,{class:`unseen`,children:J(`list.title`)}),H(c_,{desk:e,onCommands:t}),H(`p`,{class:`unseen`,role:`alert`,children:r[0]&&fs(r[0],`notify.offer`)}),H(cv,{desk:e}),H(mu,{desk:e}),H(l_,{desk:e}),H(lv,{desk:e}),H(`ul`,{class:`offers`,"aria-label":J(`offer.title`),children:r.map((t,n)=>H(ps,{offer:t,rings:n===0,onAccept:()=>e.accept(t),onDecline:()=>e.decline(t)},t.reservation))}),n===`all`?H(ef,{desk:e}):H(w,{children:[H(ov,{}),H(ev,{desk:e,view:n},n)]}),H(hd,{desk:e})]})}
function cv({desk:e}){let t=[...e.held.value.filter(({facts:e})=>gs(e.value)).map(({name:e})=>J(`sheet.overdue`,{name:K(e)})),...e.lists.unread.value.map(({nick:e,session:t})=>J(`notify.reply`,{name:K(c(e,t))}))]
;return H(`p`,{class:`unseen`,"aria-live":`assertive`,children:t.join(` `)})}
function lv({desk:e}){let t=({model:e})=>e.outbox.value.some(({state:e,frame:t})=>e===`refused`&&t.kind!==`read`)||e.files?.uploads.value.some(({error:e})=>e)
,n=[...e.conversations.value.values()].filter(n=>!n.isHeld&&n!==e.current.value&&t(n))
;return H(`div`,{class:`rejected`,"aria-live":`assertive`,children:n.map(({session:t,name:n})=>H(U,{small:!0,icon:hn,onClick:()=>e.choose(t),children:H(`span`,{class:`cut`,children:J(`list.rejected`,{name:K(n)})})},t))})}
var uv=2
,dv=({frame:e})=>e.op===`send`||e.op===`note`
;function fv({desk:e}){let{value:t}=e.own
,n=t?.load??t?.busy??0
,r=t?.work?.map(({work:e,weight:t})=>`${K(e)} (${t})`).join(`, `)
,i=[...e.conversations.value.values()].reduce((e,{model:t})=>e+t.outbox.value.filter(dv).length,0)
,a=[...e.board.value?.queues??[]].sort((e,t)=>t.waiting-e.waiting).slice(0,uv)
;return H(w,{children:[t&&H(`span`,{children:[H(`b`,{children:n}),` `,J(n===t.busy?`status.room`:`status.load`,{capacity:t.capacity??0})]}),r&&H(`span`,{class:`cut`,children:J(`status.external`,{names:r})}),a.map(({queue:e,waiting:t,longest_since:n})=>H(`span`,{children:[L(e),`:`,` `,t?J(`status.line`,{count:t,time:n?x(m(n)):``}):J(`status.nobody`)]},e)),!h.value&&H(w,{children:[i>0&&H(`span`,{children:J(`status.unsent`,{count:i})}),H(`button`,{type:`button`,class:`keys`,onClick:()=>e.socket.probe(),children:J(`status.try`)})]}),nl.value&&_l.value!==`off`&&H(`span`,{class:`mute`,children:J(`status.mute`)})]})}
function pv({desk:e}){let t=e.own.value?.state===`ready`
,n=e.lists.listed.value.length>0||Object.values(pu(e)).some(Boolean)
,r=e.board.value?.queues.reduce((e,{waiting:t})=>e+t,0)
,[i]=e.offers.value
;return i?H(`section`,{class:`sheet wide`,"aria-label":J(`empty.title`),children:H(`div`,{class:`empty`,children:[H(hv,{}),H(`h2`,{children:fs(i,`title.offer`)}),H(`p`,{children:J(`empty.offer`,{key:Y(`accept`)})})]})}):H(`section`,{class:`sheet wide`,"aria-label":J(`empty.title`),children:H(`div`,{class:`empty`,children:[H(hv,{}),H(`h2`,{children:r?J(`empty.queued`,{count:r}):J(n||r===void 0?`empty.some`:`empty.nobody`)}),H(`p`,{children:J(t?`empty.ready`:`empty.notReady`)}),!t&&e.own.value&&H(U,{primary:!0,onClick:()=>{eu(),e.go(`ready`)
},children:J(`own.go`)})]})})}
function mv({desk:e,session:t}){let{value:n}=e.visits.reading
,r=n?.problem.value
,i=e.lists.entryOf(t)
,a=i?.readable===!1
,o=r?.code===`session_erased`?`erased`:`gone`
,s=i?c(i.nick,t):Q(`conversation`)
;return H(`section`,{class:`sheet wide`,"aria-label":s,children:[H(`header`,{children:[H(ah,{desk:e}),H(`h2`,{class:`cut`,dir:`auto`,children:s})]}),H(`div`,{class:`empty`,children:[H(`p`,{role:`status`,children:Q(a?`unreadable`:r||!n?o:`loading`)}),a&&H(U,{primary:!0,disabled:e.pulling.value.has(t),onClick:()=>void e.pull(t),children:Q(`take`)})]})]})}
var hv=()=>H(`svg`,{class:`kelp`,viewBox:`0 0 320 190`,width:`320`,height:`190`,"aria-hidden":`true`,children:[H(`path`,{class:`sea`,d:`M20 20c20 0 20 5 40 5s20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5`}),H(`path`,{class:`leaf`,d:`M159 121Q154 110 142 105Q148 117 159 121zM161 109Q172 109 182 98Q168 99 161 109zM163 96Q158 85 145 79Q151 92 163 96zM165 82Q177 81 186 70Q172 72 165 82zM165 67Q159 57 146 53Q154 65 165 67zM164 51Q175 48 182 35Q169 40 164 51zM161 33Q163 22 155 11Q154 25 161 33zM135 127Q126 122 116 127Q126 132 135 127zM125 111Q133 105 134 93Q125 100 125 111zM118 93Q111 85 99 85Q107 94 118 93zM115 73Q126 72 131 61Q120 64 115 73zM117 53Q124 45 121 34Q114 43 117 53zM186 128Q188 119 180 110Q178 122 186 128zM194 114Q204 117 214 109Q202 107 194 114zM199 97Q196 87 185 82Q189 94 199 97zM201 79Q211 78 216 67Q205 70 201 79zM198 60Q202 51 195 42Q192 53 198 60z`}),H(`path`,{class:`rock`,d:`M108 186c-3-15 18-26 50-26 34 0 57 10 54 26z`}),H(`path`,{class:`stem`,d:`M160 150C150 118 176 86 160 30M160 150C128 128 108 92 118 50M160 150C196 130 206 96 198 58`}),H(`path`,{class:`stem`,d:`M160 150C156 160 136 156 126 172M160 150C160 162 148 162 145 178M160 150C164 160 184 156 194 172M160 150C160 162 172 162 175 178M160 150C161 162 159 168 160 180`})]})
,gv=({session:e},t)=>({path:{session:e},body:{id:rt(),...t}})
,_v=async e=>(await C(`POST /v1/sessions/{session}/pull`,gv(e,e.agent?{from:e.agent}:{})),Q(`done.taken`))
;async function ey({session:e,status:t,agent:n,readable:r}){if(!r||t===`follow_up`)return;let i=await B(`GET /v1/inbox/{session}`,{path:{session:e}})
;if((i.status===`active`||i.inbox&&i.agent)&&i.agent!==n)throw new ty(Q(`failed.taken`,{name:K(G(i.agent??``))}));if(t===`parked`&&(i.status===`waiting`||i.status===`open`))throw new ty(Q(`failed.woken`))}
var ty=class extends Error{}
;async function ny(e,t,n){let r=n?{due:new Date(F.now()+n).toISOString()}:null
,i=e.status===`parked`?await ly(e):r
;if(!i)return!1;try{return await C(`POST /v1/sessions/{session}/park`,gv(e,{...i,workbin:`agent:${t}`})),!0}catch(e){if(e instanceof tr&&e.code===`not_async`)return!1;throw e}}
var ry=({target:e,label:t},n)=>async r=>{let i=K(t)
;return await ey(r),`agent`in e&&!r.inbox&&await ny(r,e.agent,n)?Q(`done.moved`,{name:i}):(await C(`POST /v1/sessions/{session}/transfer`,gv(r,e)),Q(`agent`in e?r.inbox?`done.assigned`:`done.offered`:`done.transferred`,{name:i}))}
,iy=e=>async t=>(await C(`POST /v1/sessions/{session}/tags`,gv(t,{add:[e]})),Q(`done.tagged`,{name:l(e)}))
,ay=e=>async t=>t.status===`follow_up`?(await C(`POST /v1/follow-ups/{session}/dismiss`,{path:{session:t.session}}),Q(`done.dismissed`)):(await ey(t),await C(`POST /v1/sessions/{session}/conclude`,gv(t,e?{disposition:e}:{})),Q((await cy(t).catch(()=>null))?.state===`online`?`done.left`:`done.closed`))
,oy=async e=>e.status===`follow_up`?ay(``)(e):(await ey(e),await C(`POST /v1/sessions/{session}/conclude`,gv(e,{spam:!0})),Q(`done.spam`))
,sy=e=>async({session:t})=>e(await B(`GET /v1/inbox/{session}`,{path:{session:t}}))
,cy=({session:e})=>B(`GET /v1/sessions/{session}`,{path:{session:e}})
;async function ly(e){let{seq:t}=await cy(e)
,{parked:n}=await B(`GET /v1/records/{session}`,{path:{session:e.session}})
;return n&&Date.parse(n.due)>F.now()?{after:t,due:n.due,on_due:n.on_due}:null}
function uy(e){let{code:t}=e
;return t===`not_assigned`||t===`not_in_session`?Q(`failed.notYours`):t===`session_closed`||t===`session_stopped`?Q(`failed.ended`):t===`no_target`?Q(`failed.target`):A(e)}
var dy=class{constructor(){this.selected=O([]),this.results=O([]),this.total=O(0)
}
get isRunning(){return this.results.value.length<this.total.value}
clear(){this.selected.value=[],this.isRunning||(this.total.value=0)
}
select(e,t){let n=this.selected.value.filter(t=>!e.includes(t))
;this.selected.value=t?[...n,...e]:n
}
async run(e,t){this.results.value=[],this.total.value=e.length;
for(let n
 of e){let e=await t(n).then(e=>({entry:n,isDone:!0,text:e}),e=>({entry:n,isDone:!1,text:e instanceof ty?e.message:_e(e,uy)}))
;this.results.value=[...this.results.value,e],e.isDone&&this.select([n.session],!1)
}}
}
;async function fy(e){await lr()&&e.send({op:`follow`,what:`board`}),z.peek()?.services.some(hr)&&(D.value=(await B(`GET /v1/workbins`,{}).catch(()=>null))?.workbins??D.peek())
}
function py(e,t){let n=new Set([...z.peek()?.queues??[],...e.peek()?.queues??[]].map(({queue:e})=>e))
;t.queues.some(({queue:e})=>!n.has(e))&&lr(),e.value=t
}
var my=[`inbox_changed`,`closed`,`parked`,`tags_changed`,`transferred`]
,hy=class{constructor(e,t,n){this.to=O(`all`),this.fresh=O(void 0),this.past=O(null),this.dialog=O(null),this.pinned=O(0),this.reportedSeen=0,this.seen=O(0),this.next=hs,this.session=e,this.store=t.store,this.agent=t.agent,this.source=O(n);
let r=F.now()
,i=i=>{n!==`record`&&Date.parse(i.at)>=r&&(my.includes(i.type)&&t.lists?.refresh(),this.next.phase===`open`||this.next.phase===`wrap-up`)&&(this.source.value=`own`),i.type===`closed`&&i.why===`asked`&&i.by===void 0&&t.rechecks?.soon(e);
let a=i.type===`message_redacted`&&i.field?this.model.eventList:[i]
;this.next=a.reduce((e,n)=>tc(e,n,t.agent),this.next)
}
;this.model=n===`record`?mo(e,{onEvent:i}):t.socket.open(e,{serverStarts:n===`assigned`,onEvent:i});
let a=u(()=>this.model.events.value.length?this.next:hs)
;this.facts=u(()=>n===`record`?{...a.value,phase:`reading`,isClosed:!0}:ec(a.value,this.source.value===`visit`)),s(()=>{if(this.facts.value.phase===`done`)for(let e
 of[`finish`,`result`,`park`])this.draft(e).value=``
}),this.unread=u(()=>this.news().length)
}
get name(){let{nick:e,contact:t}=this.facts.value
;return c(a(e)||t.name,this.session)}
get isHeld(){let{inbox:e,phase:t}=this.facts.value
;return!e&&t!==`reading`}
get through(){let{value:e}=this.facts
;return _s(e)&&(!e.inbox||e.inbox.assignee===this.agent)?this.session:``}
get hasPendingWrites(){return this.model.outbox.value.some(({frame:e})=>e.kind!==`read`)||!!this.model.files?.uploads.value.length}
draft(e){return g(this.store,`session.${this.session}.draft.${e}`)}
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
get hasModel(){return M(this.facts.value.service)?.assist_model===!0}
get canPark(){let{value:e}=this.facts
,t=M(e.service)
;return X(e)&&!!(e.inbox||t?.async||t?.leave_message&&e.data[`system.deferred`])}
park(e={}){this.request({op:`park`,after:this.lastShown,...e})
}
complete({after:e=this.lastShown,...t}={}){this.request({op:`conclude`,...this.facts.peek().inbox&&{after:e},...t})
}
afterSending(e,t,n){let r=this.model.thread.outbox.find(({frame:t})=>t.id===e)
,i=s(()=>{this.model.outbox.value;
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
;return!(e?.unread&&e.assignee===this.agent&&!n||t)||r<=this.reportedSeen?!1:(await B(`POST /v1/sessions/{session}/seen`,{path:{session:this.session},body:{id:rt(),after:r}}),this.reportedSeen=r,!0)}
open(){this.fresh.value=this.news().at(-1)
}
news(){let{customer:e,read:t,consults:n}=this.facts.value
,r=Math.max(t,this.seen.value)
,{value:i}=this.model.events
,a=[]
;for(let t=i.length-1
;t>=0;--t){let o=i[t]
;if(!o||o.seq<=r)break;let s=n.some(({consult:e})=>e<o.seq)&&o.audience===`staff`
;(o.type===`attachment_pending`||ts(o)!==null&&!(`attachment`in o))&&(o.by===e||s&&!this.model.isMine(o.by))&&a.push(o.seq)
}return a}
}
,gy=[200,1500]
,_y=3e4
,e2=4
,t2=class{constructor(e){this.mine=new h1([{view:`mine`}],e2),this.assigned=u(()=>this.mine.entries.value.filter(e=>!this.desk.isActive(e.session)&&(e.mentioned||!df(e)))),this.unread=u(()=>this.assigned.value.filter(e=>ff(e,this.desk.agent))),this.listed=O([]),this.revision=O(0),this.refreshes=[],this.chosenRow=0,this.desk=e
}
start(){let e=u0(()=>void this.mine.load(),_y)
,t=this.desk.chosen.subscribe(e=>{let t=this.listed.peek().findIndex(({session:t})=>t===e)
;this.chosenRow=Math.max(0,t)
})
;return()=>{e(),t();
for(let e
 of this.refreshes)clearTimeout(e);
this.mine.cancel()
}}
refresh(){if(this.desk.only)return;for(let e
 of this.refreshes)clearTimeout(e);
let e=()=>{this.revision.value+=1,this.mine.load()
}
;this.refreshes=gy.map(t=>setTimeout(e,t))
}
entryOf(e){return[...this.listed.value,...this.mine.entries.value].find(t=>t.session===e)}
near(e,t=!1){let n=this.listed.value.map(({session:e})=>e)
,r=n.indexOf(this.desk.chosen.value??``)
,i=r<0?this.chosenRow+Math.min(0,e):r+e
;return t?n[e-1]:n[(i+n.length)%n.length]}
}
,n2=2e3
,r2=class{constructor(){this.all=O([]),this.told=new Set
}
add(e){this.told.add(e.reservation);
let t=this.all.value.find(({reservation:t})=>t===e.reservation)
,n=[...this.without(e.reservation),{...e,heard:t?.heard??F.now()}]
;this.all.value=n.sort((e,t)=>Date.parse(e.deadline)-Date.parse(t.deadline)),setTimeout(()=>this.end(e.reservation),Date.parse(e.deadline)-F.now()+n2)
}
end(e){this.all.value.some(t=>t.reservation===e)&&(this.all.value=this.without(e))
}
proveAgain(){this.told=new Set,setTimeout(()=>{this.all.value=this.all.value.filter(({reservation:e})=>this.told.has(e))
},n2)
}
without(e){return this.all.value.filter(t=>t.reservation!==e)}
}
,i2=300
;function a2(e){return s(()=>{let{value:t}=e.current
;if(!t||!mc.value||e.socket.state.value!==`connected`)return;t.model.events.value;
let n=setTimeout(async()=>{t.look(),await t.markSeen().catch(()=>!1)&&e.lists.refresh()
},i2)
;return()=>clearTimeout(n)})}
var o2=500
,s2=20
,c2=6e4
,l2=6e5
,u2=5e3
;async function d2(e){let t={session:e.session}
;try{for(let n=0
,r=0
;n<s2;n+=1){let{events:n,more:i,next:a}=await B(`GET /v1/sessions/{session}/events`,{path:t,query:{from:r,limit:o2,wait:0}})
;if(e instanceof sn&&e.showStored(n.filter(e=>`masked`in e)),!i)break;r=a
}return!1}catch(e){return e instanceof tr&&e.code===`session_erased`}}
var f2=class{constructor(e){this.allAt=Date.now(),this.desk=e
}
start(){return u0(()=>this.allFinished(),l2)}
async now(e){let t=this.desk.conversations.peek().get(e)
;t&&t.source.peek()!==`record`&&!_s(t.facts.peek())&&await d2(t.model)&&this.desk.closeErased(e)
}
soon(e){setTimeout(()=>void this.now(e),u2)
}
allFinished(){if(!(Date.now()-this.allAt<c2)){this.allAt=Date.now();
for(let e
 of this.desk.order.peek().finished)this.now(e)
}}
}
,p2=6048e5
,m2=3e4
;function h2(e,t){setTimeout(()=>{let n=e.get(`seen`)??{}
,r=Date.now()
;for(let e
 of t())n[e]=r;
for(let t
 of e.keys(`session.`)){let i=t.split(`.`)[1]??``
;n[i]??=r,r-n[i]>p2&&e.remove(t)
}let i=new Set(e.keys(`session.`).map(e=>e.split(`.`)[1]))
;e.set(`seen`,Object.fromEntries(Object.entries(n).filter(([e])=>i.has(e))))
},m2)
}
var g2=3e3
,_2=class{constructor(e){this.reading=O(null),this.released=new Set,this.idle=new Set,this.desk=e
}
start(){let{desk:e}=this
;for(let t
 of e.store.keys(`session.`)){let[,n,r]=t.split(`.`)
;n&&r===`out`&&e.open(n,`visit`)
}let t=setInterval(()=>this.releaseIdle(),g2)
,n=e.chosen.subscribe(()=>this.load())
;return()=>{clearInterval(t),n(),this.reading.peek()?.cancel()
}}
load(){let{desk:e}=this
,t=e.chosen.peek()??``
,n=e.conversations.peek().get(t)?.source.peek()
,r=t&&(n?n===`record`:e.lists.entryOf(t)?.readable!==!1)
;this.reading.peek()?.cancel(),this.reading.value=r?new y(()=>this.read(t)):null,this.reading.peek()?.load()
}
async read(e){let{desk:t}=this
,n=await B(`GET /v1/inbox/{session}`,{path:{session:e}}).catch(e=>{if(e instanceof tr&&e.retryable)throw e})
;t.chosen.peek()!==e||t.only&&!n?.inbox||(n&&n.status!==`closed`&&n.status!==`follow_up`?t.open(e,`visit`):this.showRecord(e,await ao(e)))
}
showRecord(e,t){let{model:n,source:r}=this.desk.open(e,`record`)
;if(r.peek()===`record`){n.thread.seq>0&&n instanceof sn&&n.showStored(t);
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
,e4=10
,t4=3e3
,n4=class{constructor(t,n=null){this.conversations=O(new Map),this.own=O(null),this.wanted=O(null),this.board=O(null),this.trouble=O(``),this.chosen=u(()=>this.only??I.value.open?.toLowerCase()??null),this.current=u(()=>$.value===`contacts`?null:this.conversations.value.get(this.chosen.value??``)??null),this.held=u(()=>[...this.conversations.value.values()].filter(({isHeld:e})=>e)),this.offered=new r2,this.offers=this.offered.all,this.lists=new t2(this),this.bulk=new dy,this.visits=new _2(this),this.newMessage=O(null),this.pulling=O(new Set),this.since=Date.now(),this.rechecks=new f2(this),this.ends=[],this.chosenFrom=!1,this.only=n,this.agent=t.agent,this.store=new ee(`localStorage`,`holdfast.desk.${t.agent}.`),this.tab=new ee(`sessionStorage`,`holdfast.desk.${t.agent}.`),this.socket=new e(t,{store:this.store,onFrame:e=>this.receive(e),onConnect:()=>this.onConnect()}),this.order=r0(()=>n0(this.held.value.map(({session:e,facts:t})=>({session:e,facts:t.value}))));
for(let e
 of this.tab.get(`finished`)??[])this.open(e,`own`);
this.ends.push(s(()=>this.keepFinished(this.order.value.finished)),a2(this),mc.subscribe(e=>void(e&&this.rechecks.allFinished())),s(()=>{mc.value&&dr(()=>this.current.value?.unread.value&&this.current.value.open())
}))
}
start(){this.ends.push(this.visits.start(),this.rechecks.start()),this.socket.start(),this.only||this.ends.push(this.lists.start()),this.ends.push(this.chosen.subscribe(e=>void(e&&lr()))),h2(this.store,()=>this.conversations.value.keys())
}
stop(){for(let e
 of this.ends)e();
this.socket.stop()
}
time(){return F.now()}
get isSettled(){return Date.now()-this.since>t4}
get isServing(){let{value:e}=this.own
;return e?.state!==`not_ready`||e.busy>0||this.wanted.value===`ready`}
get wantsToWrite(){return this.chosenFrom!==!1&&(this.chosenFrom===gc||document.activeElement===document.body)}
choose(e,t=!0){this.chosenFrom=t&&!ou()&&gc;
let n=this.current.peek()
;le(()=>{let n={open:e??``,...t&&{item:``},...t&&$.peek()===`contacts`&&{view:``}}
;this.only||q(n,{step:t&&e!==this.chosen.peek()}),this.current.value?.open()
}),n&&n.session!==e&&this.closeIfParked(n),e&&t&&this.rechecks.now(e)
}
isActive(e){let t=this.conversations.value.get(e)
;return!!t?.isHeld&&_s(t.facts.value)}
async pull(e,t){if(this.pulling.value.has(e))return;this.pulling.value=new Set(this.pulling.value).add(e);
let n=this.chosen.peek()
;try{await C(`POST /v1/sessions/{session}/pull`,{path:{session:e},body:{id:rt(),...t&&{from:t}}}),this.showAssigned(e,n)
}catch(e){this.trouble.value=_e(e)
}finally{this.pulling.value=new Set([...this.pulling.value].filter(t=>t!==e)),this.lists.refresh()
}}
showAssigned(e,t=this.chosen.peek()){this.open(e,`own`),t===this.chosen.peek()&&this.choose(e),this.lists.refresh()
}
chooseLiveChat(e=g1.flatMap(e=>this.order.value[e])[0]){e&&!this.chosen.value&&$.value===`mine`&&!ou()&&this.choose(e,!1)
}
accept({reservation:e,session:t}){this.offered.end(e);
let{model:n}=this.open(t,`assigned`)
;this.choose(t),n.thread.post({op:`accept`,reservation:e,id:`accept-${e}`})
}
decline({reservation:e,session:t}){this.socket.send({op:`decline`,session:t,reservation:e,id:`decline-${e}`})&&this.offered.end(e)
}
async go(e,t=``){let n={id:rt(),state:e,...t?{reason:t}:{}}
;this.wanted.value=e;
try{await C(`POST /v1/agents/me/state`,{body:n})
}catch(e){e instanceof tr&&(this.trouble.value=A(e.details))
}finally{this.wanted.value=null
}}
close(e,t=!1){let n=new Map(this.conversations.value)
;n.get(e)?.source.peek()===`record`&&n.get(e)?.model.dispose(),n.delete(e),le(()=>{this.conversations.value=n,this.chosen.value!==e||t||(this.choose(null,!1),this.chooseLiveChat())
}),this.socket.close(e)
}
closeErased(e){this.close(e,!0),this.chosen.peek()===e&&this.visits.load(),this.store.clear(`session.${e}.`)
}
closeIfParked({session:e,facts:t,unsent:n,model:r}){let{phase:i,parked:a}=t.peek()
,o=!n&&r.thread.outbox.length===0&&!this.pulling.peek().has(e)
;i===`done`&&(a||this.lists.entryOf(e)?.status===`parked`)&&o&&this.close(e)
}
open(e,t){let n=this.conversations.value.get(e)
;if(n&&(t===`assigned`||t===`own`)&&n.source.peek()===`visit`&&(n.source.value=t),n&&(t===`record`||n.source.peek()!==`record`))return n;this.visits.released.delete(e);
let r=new hy(e,this,t)
;return this.conversations.value=new Map(this.conversations.value).set(e,r),t===`assigned`&&this.watchRefusal(r),r}
watchRefusal({session:e,model:t}){let n=s(()=>{let r=t.outbox.value.find(({frame:e,state:t})=>e.op===`accept`&&t===`refused`)
;(t.events.value.length!==0||r)&&queueMicrotask(()=>{n(),r&&(this.trouble.value=A(r.refusal??{}),t.withdraw(r),t.events.value.length===0&&this.close(e))
})
})
}
onConnect(){this.since=Date.now(),this.offered.proveAgain(),fy(this.socket).then(()=>this.lists.refresh());
let e=new Set(this.conversations.value.keys())
;setTimeout(()=>this.settle(e),t4)
}
settle(e){if(this.socket.state.value===`connected`){for(let{session:t,model:n}
of this.held.value)e.has(t)&&n.thread.seq===0&&n.thread.outbox.length===0&&this.close(t);
this.chooseLiveChat()
}}
receive(e){if((e.alert||e.agent&&e.agent.busy!==this.own.value?.busy)&&this.lists.refresh(),e.offer)this.offered.add(e.offer);
else if(e.offer_ended)this.offered.end(e.offer_ended.reservation);
else if(e.agent)this.own.value=e.agent;
else if(e.board)py(this.board,e.board);
else if(e.refused?.code===`session_erased`&&e.refused.session)this.closeErased(e.refused.session);
else if(e.event&&e.session){if(this.visits.released.has(e.session)&&e.event.seq>1)return;let t=this.open(e.session,`assigned`)
;this.chooseLiveChat(e.session),t.model.receive(e)
}}
keepFinished(e){this.tab.set(`finished`,e.slice(0,e4));
for(let t
 of e.slice(e4))t!==this.chosen.peek()&&queueMicrotask(()=>this.close(t))
}
}
;function r4(){let e=p.value?.agent
,{value:t}=u1
,n=V(()=>p.value?new n4(p.value,t):null,[e,t])
;return v(()=>{if(!n)return;n.start();
let e=t?void 0:tu(n)
;return()=>{e?.(),n.stop()
}},[n]),n?t?H(d1,{desk:n,session:t},t):H(i4,{desk:n},e):H(ne,{})}
function i4({desk:e}){let t=N(null)
,n=N(!1)
,r=N(null)
,i=N(!1)
,{value:a}=e.current
,{value:o}=e.chosen
,s=$.value===`contacts`
,c=mr(()=>$.value===`all`&&!!I.value.item).value
,l=!o&&!c&&!s
,u=V(()=>({showCommands:()=>t.value=t.value?null:d_(e,u),showKeys:()=>n.value=!0,showPerson:e=>i.value=e??!i.value}),[e])
;v(()=>{let t=t=>{let n=t.target
,r=n.matches(`input, textarea, select`)
,a=t.defaultPrevented||t.isComposing?null:us(t)
;if(!a||a.name===`keys`&&r)return;let o=document.querySelector(`dialog[open], :popover-open`)!==null
,s=a.name===`finish`&&n.closest(`form.conclude`)
;(!o||a.name===`commands`||s)&&(a.name===`write`&&(i.value=!1),g_(a,e,u)&&t.preventDefault())
}
;return window.addEventListener(`keydown`,t),()=>window.removeEventListener(`keydown`,t)},[e]);
let d=T(null)
;return re(()=>{i.value=!1,!o&&document.activeElement===document.body&&d.current?.focus(),d.current=document.querySelector(`.line[data-session="${CSS.escape(o??``)}"]`),d.current?.scrollIntoView({block:`nearest`})
},[o]),v(()=>{ia.peek()&&o&&(e.visits.load(),e.lists.refresh(),e.rechecks.now(o))
},[ia.value]),H(f,{page:s?`contacts`:`inbox`,socket:e.socket,status:H(fv,{desk:e}),isServing:e.isServing,onKeys:u.showKeys,class:s||l?`desk`:`desk full-width`,children:[H(`main`,{class:l?`shows-list`:``,children:[H(sv,{desk:e,onCommands:u.showCommands}),c?H(tf,{}):s?H(af,{opened:r}):a?H(`div`,{class:`panel`,"data-phase":a.facts.value.phase,"data-session":a.session,children:[H(mg,{desk:e,one:a,onPerson:()=>u.showPerson()}),H(c1,{desk:e,one:a,isOpen:i.value,onClose:()=>i.value=!1})]},a.session):o?H(mv,{desk:e,session:o}):H(pv,{desk:e}),H(t1,{desk:e})]}),t.value&&H(pd,{all:t.value,customer:a?.name??``,onContact:e=>{e.contact_id===a?.facts.value.link?.contact_id?u.showPerson(!0):r.value=e
},onClose:()=>t.value=null}),r.value&&H(da,{summary:r.value,conversation:a&&e.isActive(a.session)?{session:a.session,name:a.name}:void 0,actions:H(_i,{recipient:{name:r.value.names[0]??``,identifiers:r.value.identifiers},onOpen:t=>{r.value=null,e.newMessage.value=t
}}),onOpen:({session:t})=>{r.value=null,e.choose(t)
},onClose:()=>r.value=null}),H(e1,{desk:e}),n.value&&H(fd,{onClose:()=>n.value=!1})]})}
export{rs as C,J as D,ls as E,is as S,Y as T,_u as _,oy as a,$ as b,a0 as c,am as d,om as f,nd as g,od as h,ay as i,u0 as l,hf as m,iy as n,sy as o,cp as p,ry as r,_v as s,r4 as t,im as u,gu as v,ss as w,Q as x,su as y};