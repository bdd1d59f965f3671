const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./collaboration-InviteDialog.js`,`./shared.js`,`./shared.css`,`./assist-assist.js`,`./channels.js`,`./talk.js`,`./talk.css`,`./channels.css`,`./assist.css`,`./commands-KeyList.js`,`./palette.css`,`./commands-Palette.js`,`./contacts.js`,`./labels.js`,`./contacts.css`,`./parking-ParkDialog.js`,`./inbox-BulkActions.js`,`./inbox.css`,`./followUps-Reply.js`,`./Reply.css`,`./routing-Routing.js`,`./Routing.js`,`./Routing.css`,`./search-search.js`,`./search.css`,`./inbox-Directory.js`,`./side-Earlier.js`,`./review-Review.js`,`./Review.css`]))=>i.map(i=>d[i])
;import{$ as e,$n as t,$t as n,An as r,At as i,B as a,C as o,Cn as s,Ct as c,D as l,Dn as u,Dr as d,E as f,En as p,Er as m,Et as h,F as g,Fr as _,Ft as v,G as y,Gn as b,Gt as x,H as ee,Hr as S,I as te,In as ne,Ir as C,J as w,Jt as re,K as T,Kr as E,Kt as ie,L as ae,Ln as oe,Lr as D,M as se,Mn as O,Mr as k,Mt as ce,N as A,Nn as j,Nr as le,Nt as ue,O as de,On as M,Or as N,P as fe,Pn as pe,Pr as me,Q as he,Qn as ge,R as _e,Rn as et,Rr as P,Rt as tt,S as nt,Sn as rt,St as it,T as at,Tn as ot,Tr as st,Ur as ct,V as lt,Wn as F,X as ut,Y as dt,Yn as ft,Yt as pt,Z as I,_n as L,_t as mt,ar as ht,at as R,b as gt,br as _t,bt as en,cn as tn,cr as nn,dn as rn,en as an,et as z,fn as on,g as sn,gn as B,gr as cn,gt as V,hn as ln,hr as un,ht as dn,in as fn,it as pn,jn as mn,jr as hn,k as H,kn as gn,kt as _n,ln as er,lt as tr,mn as nr,mr as rr,nn as ir,nr as ar,nt as or,pn as sr,q as cr,qn as U,qr as W,qt as lr,rn as ur,rr as dr,rt as fr,sn as pr,sr as mr,tn as hr,tt as gr,un as _r,v as ei,vn as ti,vt as ni,w as G,wt as ri,x as ii,xn as ai,xr as oi,xt as si,y as ci,yn as li,yt as ui,zn as K,zr as q,zt as di}from"./shared.js";import{A as fi,B as pi,C as mi,F as hi,H as gi,I as _i,L as ea,O as ta,P as na,S as ra,V as ia,a as aa,b as oa,d as sa,f as ca,g as la,h as ua,i as da,k as fa,l as pa,m as ma,n as ha,o as ga,s as _a,t as eo,u as to}from"./channels.js";import{d as no,f as ro,i as io,n as ao,r as oo}from"./contacts.js";import{A as so,C as co,O as lo,T as uo,_ as fo,b as po,g as mo,h as ho,i as go,j as _o,k as es,m as ts,n as ns,o as rs,r as is,s as as,t as os,v as ss,x as cs,y as ls}from"./talk.js";var J=d({"title.calm":`Holdfast Inbox`,"title.offer":`{name} is waiting`,"title.unread":`({count}) Holdfast Inbox`,"notify.reply":`New message: {name}`,"notify.offer":`{name} is waiting for you`,"own.ready":`Available`,"own.notReady":`Unavailable`,"own.unsure":`{state} (not confirmed)`,"own.go":`Set to Available`,"own.rest":`Set to Unavailable`,"own.toggle":`Toggle availability`,"own.menu":`Set status`,"own.signOut":`Sign out`,"reason.break":`Break`,"reason.lunch":`Lunch`,"reason.after":`After-call work`,"reason.training":`Training`,"sound.off":`Sound: off`,"sound.low":`Sound: low`,"sound.full":`Sound: on`,"offer.title":`Offers`,"offer.left":`seconds left`,"offer.waits":`Wait time {time}.`,"offer.before":`Previously offered to {names}.`,"offer.afterwards":`The chat has ended and needs follow-up.`,"offer.accept":`Accept`,"offer.decline":`Decline`,"offer.acceptWhom":`Accept {name}`,"offer.declineWhom":`Decline {name}`,"list.title":`Conversations`,"list.waiting":`Live: needs reply`,"list.answered":`Live: replied`,"list.filing":`Wrap-up`,"list.finished":`Completed`,"line.writes":`Typing…`,"line.taking":`Connecting…`,"line.draft":`Draft:`,"line.unread":{one:`unread message`,other:`unread messages`},"sheet.title":`Conversation with {name}`,"sheet.back":{one:`Back to list, {count} waiting`,other:`Back to list, {count} waiting`},"sheet.closes":`This chat is inactive and will close in {time} unless a message is sent.`,"sheet.leftMessage":`Left a message`,"sheet.awayEmail":`{name} is away and will get your reply by email, at {email}.`,"sheet.away":`{name} is away and will see your messages on return.`,"lost.since":`Offline since {time}.`,"lost.writeOn":`You can keep typing. Messages are sent when the connection is restored.`,"pending.anyway":`Send anyway`,"pending.again":`Retry`,"pending.back":`Cancel sending`,"write.to":`Message type`,"write.toCustomer":`Reply to {name}`,"write.toColleagues":`Internal note`,"write.unseen":`Not visible to {name}`,"write.whisper":`Add note`,"write.whisperHint":`Write an internal note`,"write.how":`{key}: internal note`,"write.back":`{key}: reply to customer`,"responses.open":`Responses`,"responses.title":`Responses`,"responses.seen":`Preview for {name}`,"responses.noFile":`Remove attachment`,"responses.take":`insert`,"responses.none":`No matching responses. Press Enter to send the text as typed.`,"choices.open":`Add quick replies`,"choices.lines":`Quick replies, one per line`,"choices.drop":`Remove quick replies`,"transfer.go":`Transfer`,"transfer.long":`Transfer to a queue or agent`,"transfer.to":`Queue or agent`,"transfer.kind":`Transfer to`,"transfer.queue":`Queue`,"transfer.colleague":`Agent`,"transfer.name":`Name`,"transfer.agentAway":`{name} cannot accept now. The customer will wait, or get another agent.`,"transfer.queueAway":`Nobody in this queue can accept now. The customer will wait.`,"transfer.note":`Transfer note`,"transfer.unknown":`No queue or agent is named {name}. Choose one of: {names}.`,"more.title":`More`,"more.close":`End chat and start wrap-up`,"more.leave":`Return to queue`,"more.leaveCoaching":`Leave conversation`,"done.taking":`Connecting to {name}…`,"done.file":`The chat has ended. Choose an outcome and complete it.`,"done.done":`Completed.`,"done.as":`Completed: {result}.`,"done.next":`Next: {name}`,"done.close":`Dismiss`,"person.title":`Customer`,"person.long":`Show customer details and history`,"person.close":`Close`,"person.proved":`Verified: {identity}`,"person.said":`Unverified`,"earlier.title":`Previous conversations`,"earlier.all":`Show all {count}`,"past.title":`Previous conversation: {service}, {day}`,"past.back":`Back to current conversation`,"past.loads":`Loading conversation…`,"notes.later":`Cancel`,"people.title":`Participants`,"people.you":`You`,"people.away":`Away`,"people.writes":`Typing`,"people.watches":`Monitoring`,"people.coaches":`Coaching`,"people.customer":`Customer`,"people.bot":`Bot`,"people.youAnswer":`Agent`,"people.answers":`Agent`,"finish.long":`Complete with an outcome`,"finish.result":`Outcome`,"finish.note":`Closing note`,"finish.go":`Complete`,"finish.unknown":`No outcome is named {name}. Choose one of: {names}.`,"embedded.notYours":`This conversation appears here when it is offered or assigned to you.`,"empty.title":`No open conversations`,"empty.nobody":`No customers waiting`,"empty.queued":{one:`{count} customer waiting`,other:`{count} customers waiting`},"empty.offer":`Select Accept or press {key}.`,"empty.some":`No conversation selected`,"empty.ready":`You are available. A sound plays when a live chat is offered to you.`,"empty.notReady":`You are unavailable, so no live chats are offered to you.`,"status.room":`of {capacity} live chats`,"status.line":{one:`{count} in queue, waiting {time}`,other:`{count} in queue, longest wait {time}`},"status.nobody":`0 in queue`,"status.unsent":{one:`{count} unsent message`,other:`{count} unsent messages`},"status.try":`Reconnect now`,"status.mute":`Click anywhere to enable sound`,"trouble.close":`Close`,"commands.title":`Commands`,"commands.find":`Search commands and conversations`,"commands.here":`Conversation with {name}`,"commands.self":`You`,"commands.others":`Conversations`,"commands.none":`No matches`,"commands.choose":`select`,"commands.do":`run`,"keys.title":`Keyboard shortcuts`,"keys.accept":`Accept offer`,"keys.decline":`Decline offer`,"keys.next":`Next conversation`,"keys.previous":`Previous conversation`,"keys.nth":`Go to conversation 1 to 9`,"keys.part":`Move between panels`,"keys.write":`Focus the message box`,"keys.change":`{command}, {key}: change shortcut`,"keys.press":`Press keys`,"keys.how":`To change a shortcut, select it and press the new keys. Escape restores the default.`,"keys.taken":`{key} is already in use.`,"keys.bare":`{key} is needed for typing. Combine it with Ctrl or Alt.`,"keys.close":`Close`,"reason.noAnswer":`No answer`,"own.noAnswer":`You are now unavailable because of missed offers.`,"status.load":`of {capacity} capacity in use`,"status.external":`External work: {names}`,"person.verified":`Verified`,"person.previous":`Last agent`,"commands.findContacts":`Search commands, conversations and contacts`,"commands.contacts":`Contacts`,"why.title":`Why me:`,"why.preferred":`You are this customer's preferred agent.`,"why.only":`You are the only eligible agent.`,"why.first":`Best match of {count} eligible agents, idle for {idle}.`,"why.skills":`Skills: {skills}.`,"why.expanded":`Routing was expanded to tier {tier}.`,"offer.consult":`{name} asks for a consult`,"offer.conference":`{name} invites you to a conference`,"offer.colleague":`A colleague`,"pull.takeWhom":`Take {name}`,"invite.go":`Invite`,"invite.long":`Invite a colleague`,"invite.find":`Search by name, skill or queue`,"invite.whom":`Colleague or queue`,"invite.load":`load {load} of {capacity}`,"invite.available":`{count} available`,"invite.signedOut":`Signed out`,"invite.mode":`Type`,"invite.consult":`Consult`,"invite.consultHint":`Hidden from {name}. The colleague writes only internal notes.`,"invite.conference":`Conference`,"invite.conferenceHint":`The colleague joins visibly and can write to {name}.`,"invite.note":`Note for the colleague`,"invite.notSignedIn":`This colleague is not signed in.`,"invite.atCapacity":`This colleague does not have enough free capacity.`,"people.consult":`Consulting`,"people.conference":`In conference`,"people.invited.consult":`Asked to consult`,"people.invited.conference":`Invited to conference`,"colleague.conference":`Add to conference`,"colleague.conferenceWhom":`Add {name} to the conference`,"colleague.transfer":`Transfer`,"colleague.transferWhom":`Transfer to {name}`,"colleague.remove":`Remove`,"colleague.removeWhom":`Remove {name}`,"colleague.cancelWhom":`Cancel the invitation to {name}`,"colleague.leave.consult":`Leave consult`,"colleague.leave.conference":`Leave conference`,"transfer.step":`Flow step`,"transfer.toOrStep":`Queue, agent or flow step`,"transfer.return":`Offer the conversation to me afterwards`,"park.go":`Snooze`,"park.long":`Snooze this conversation`,"park.hint":`Until the customer writes, or until:`,"park.until":`Snooze until {due}`,"park.options":`More options`,"park.due":`Until`,"park.workbin":`Keep for`,"park.onDue":`If the customer has not written by then`,"park.route":`Open it again`,"park.close":`Complete it`,"park.note":`Note for the next agent`,"park.send":`Send and snooze`,"done.parked":`Snoozed until {due}.`,"followUp.unanswered":`Not answered`,"followUp.undelivered":`Not delivered`,"followUp.text":`Your reply`,"followUp.send":`Send reply`,"followUp.dismiss":`Dismiss`,"followUp.close":`Close`,"followUp.gone":`A colleague has already replied to this conversation or dismissed it.`,"followUp.channel":`Your reply starts a new conversation on the customer's channel.`,"followUp.email":`The customer gets your reply by email and in the chat window.`,"followUp.template":`The reply window has closed. You can only send an approved template.`,"followUp.no_email_address":`There is no email address to write to. The customer sees your reply only if they return to the chat.`,"followUp.no_public_url":`This service sends no email without a public URL. The customer sees your reply only if they return to the chat.`,"followUp.no_mail_server":`Email is not set up. The customer sees your reply only if they return to the chat.`,"followUp.email_bounced":`The email address was rejected. The customer sees your reply only if they return to the chat.`,"followUp.email_failed":`The last email could not be sent. If your reply fails too, the conversation is listed again.`,"followUp.session_open":`A later conversation with this customer is open. Reply there.`,"followUp.unconfigured":`The customer cannot be reached: the channel no longer exists, or the unit has no service.`,"followUp.opted_out":`The customer cannot be reached: they have opted out of messages on this channel.`,"followUp.blocked":`The customer cannot be reached while they are blocked.`,"followUp.reply_window_closed":`The customer cannot be reached: the reply window has closed, and the channel has no template.`,"workbin.resume":`Resume`,"workbin.resumeWhom":`Resume {name}`,"thread.title":`Earlier in this thread`,"tags.title":`Conversation tags`,"tags.add":`Add tag`,"line.overdue":`Overdue`,"sheet.overdue":`The reply to {name} is overdue.`,"list.compose":`Start a conversation`,"list.rejected":`Not saved: {name}`,"done.why":`Why?`,"done.whyLong":`Routing details`,"done.coach":`Monitor or coach`,"finish.spam":`Mark as spam`,"finish.noReply":`No reply needed`,"finish.send":`Send and complete`,"assign.go":`Assign`,"assign.title":`Assign this conversation`,"assign.me":`Assign to me`,"assign.find":`Find a colleague or team`,"assign.queue":`Team, unassigned`,"mention.title":`Colleagues`,"mention.hint":`Write an internal note. Type @ to notify a colleague.`,"mention.notifies":`Notifies {names}`,"sheet.replying":{one:`{names} is replying…`,other:`{names} are replying…`},"sheet.replyDue":`Reply by {due}`},{de:()=>m(()=>import(`./desk-de.js`),[],import.meta.url)})
,us={commands:`Ctrl K`,keys:`?`,accept:`Alt A`,decline:`Alt N`,ready:`Alt R`,next:`Alt ↓`,previous:`Alt ↑`,nth:`Alt 1…9`,whisper:`Alt W`,transfer:`Alt T`,person:`Alt P`,finish:`Ctrl E`,part:`F6`,write:`Esc`,invite:`Alt I`,tag:`Alt G`,park:`Alt L`,sendAndPark:`Ctrl Enter`,sendAndComplete:`Ctrl Shift Enter`}
,ds=[`keys`,`nth`,`part`,`write`,`sendAndPark`,`sendAndComplete`]
,fs=new ar(`localStorage`,`holdfast.desk.`)
,ps=P(fs.get(`keys`)??{})
,Y=e=>ps.value[e]??us[e]
;function ms(e,t){let n=Object.keys(us)
;if(t&&n.some(n=>n!==e&&Y(n)===t))return!1;let{[e]:r,...i}=ps.value
;return ps.value=t&&t!==us[e]?{...i,[e]:t}:i,fs.set(`keys`,ps.value),!0}
var hs={ArrowDown:`↓`,ArrowUp:`↑`,Escape:`Esc`," ":`Space`}
;function gs({key:e,code:t,altKey:n,ctrlKey:r,metaKey:i,shiftKey:a}){if(n&&r)return null;let o=/^[a-z0-9]$/i.test(e)?e:t.match(/^(?:Key|Digit)(.)$/)?.[1]??e
,s=hs[e]??(n?o:e)
,c=[(r||i)&&`Ctrl`,n&&`Alt`,a&&s.length>1&&`Shift`].filter(Boolean)
;return[...c,s.length===1&&c.length?s.toLocaleUpperCase(`en`):s].join(` `)}
function _s(e){let t=gs(e)
;if(!t)return null;let n=t.match(/^Alt ([1-9])$/)?.[1]
;if(n)return{name:`nth`,nth:Number(n)};let r=Object.keys(us).find(e=>Y(e)===t)
;return r?{name:r}:null}
function ec({tier:t,eligible:n,idle_s:r,levels:i}){if(t===0)return J(`why.preferred`);let a=pe(i)
;return[n>1?J(`why.first`,{count:n,idle:e(r)}):J(`why.only`),a&&J(`why.skills`,{skills:a}),t>1&&J(`why.expanded`,{tier:t})].filter(Boolean).join(` `)}
function tc({mode:e,from:t,nick:n,session:r},i){if(e)return J(`offer.${e}`,{name:t?N(L(t)):J(`offer.colleague`)});let a=A(n,r)
;return J(i,{name:i===`title.offer`?a:N(a)})}
function nc({offer:t,rings:n,onAccept:a,onDecline:o}){let{nick:s,service:c,queue:l,since:u,afterwards:d,agents:f=[],deadline:p,heard:m,mode:h,reasons:g,channel:_}=t
,v=t.note||t.summary||t.first
,y=Date.parse(p)
,b=Math.max(0,Math.ceil((y-I.value)/1e3))
,x=A(s,t.session)
,ee=[c&&j(c),r(l)].filter((e,t,n)=>e&&n.indexOf(e)===t)
,S=f.map(L).join(`, `)
,te=B(`span`,{class:`left`,children:[b,B(`span`,{class:`unseen`,children:[` `,J(`offer.left`)]})]})
,ne=B(`div`,{class:`tide`,style:{"--t":(y-I.value)/Math.max(1,y-m)}})
;return n?B(`li`,{class:`offer rings ${h||g?`explained`:``}`,"data-reservation":t.reservation,children:[B(`div`,{class:`row`,children:[B(`div`,{class:`grow`,children:[B(`b`,{dir:`auto`,children:x}),B(`p`,{class:`row small-text soft`,children:[_?B(ia,{channel:_}):B(nr,{size:`small`}),B(`span`,{class:`cut`,children:ee.join(`, `)})]})]}),te]}),h&&B(`b`,{children:tc(t,`title.offer`)}),v&&B(`p`,{class:`first`,dir:`auto`,title:v,children:v}),d&&B(`p`,{class:`small-text`,children:J(`offer.afterwards`)}),!d&&!h&&(u||S)&&B(`p`,{class:`small-text soft`,children:[u&&J(`offer.waits`,{time:e(he(u))}),` `,S&&J(`offer.before`,{names:N(S)})]}),g&&!h&&B(`p`,{class:`small-text soft why-me`,children:[B(`b`,{children:J(`why.title`)}),` `,ec(g)]}),B(`div`,{class:`row`,children:[B(V,{primary:!0,class:`grow`,onClick:a,children:[J(`offer.accept`),` `,B(`kbd`,{children:Y(`accept`)})]}),B(V,{onClick:o,children:J(`offer.decline`)})]}),ne]}):B(`li`,{class:`offer brief`,"data-reservation":t.reservation,children:[B(`b`,{class:`cut grow`,dir:`auto`,title:[ee.join(`, `),v].filter(Boolean).join(`
`),children:h?`${J(`invite.${h}`)}: ${x}`:x}),B(ia,{channel:_,bare:!0}),te,B(V,{small:!0,"aria-label":J(`offer.acceptWhom`,{name:x}),onClick:a,children:J(`offer.accept`)}),B(V,{bare:!0,small:!0,iconLabel:J(`offer.declineWhom`,{name:x}),icon:i,onClick:o}),ne]})}
function rc(e,t,n){let r=e=>({consults:e,invitedAs:e.findLast(({agent:e})=>e===n)?.mode??null})
;switch(t.type){case`identified`:return{link:t};case`consult_requested`:return r([...e.consults,{consult:t.seq,mode:t.mode,target:t.target,agent:``}]);case`consult_offered`:case`consult_offer_ended`:return{};case`consult_accepted`:return r(e.consults.map(e=>e.consult===t.consult?{...e,agent:t.agent}:e));case`consult_ended`:return r(e.consults.filter(({consult:e})=>e!==t.consult));case`parked`:return{parked:t,overdue:null};case`unparked`:return{parked:null};case`inbox_changed`:return{inbox:t,...t.state===`open`&&{parked:null}};case`seen`:return t.agent===n&&t.through>=e.mention?{mention:0}:{};case`tags_changed`:return t.of===`contact`?{}:{tags:[...new Set([...e.tags,...t.added])].filter(e=>!t.removed.includes(e))};case`follow_up_resolved`:return{};case`reply_deadline_missed`:return{overdue:t.kind}}}
var ic={link:null,consults:[],invitedAs:null,parked:null,inbox:null,mention:0,wasMentioned:!1,tags:[],overdue:null,phase:`taking`,isClosed:!1,service:``,channel:``,queue:``,unit:``,thread:``,assigned:``,customer:0,nick:``,contact:{},data:{},email:null,identity:``,me:0,audience:`all`,here:new Map,since:null,last:null,read:0,disposition:``,closesAt:null,doneAt:``}
,X=({phase:e,audience:t,invitedAs:n})=>e===`open`&&t===`all`&&!n
,ac=e=>e.overdue!==null&&X(e)
,oc=({phase:e})=>e!==`done`&&e!==`reading`
;function sc(e,t){return e.inbox?{...e,phase:e.isClosed?`done`:`open`,audience:`all`,invitedAs:null}:t&&(e.phase===`taking`||e.phase===`done`)?{...e,phase:`reading`}:e}
function cc(e,t,n){switch(t.type){case`created`:{let{service:e,channel:n=``,contact:r={},data:i={},identity:a=``,unit:o=``,thread:s=``}=t
;return{...ic,service:e,channel:n,unit:o,thread:s,contact:r,data:i,identity:a,since:t.at}}case`joined`:return mc(e,t.party,n);case`left`:return hc(e,t,n);case`away`:case`back`:return{...e,here:tl(e.here,t.party,{away:t.type===`away`})};case`message`:return gc(e,t);case`notice`:return el(e,t);case`attachment_pending`:return gc(e,{...t,type:`message`,text:t.name??``});case`message_edited`:return uc(e,t.of,t.text,t.seq);case`message_deleted`:return uc(e,t.of,``);case`message_redacted`:return t.field?e:dc(e,t);case`reaction`:return t.emoji?{...e,last:{seq:t.seq,text:t.emoji,at:t.at,by:t.by??0}}:e;case`data`:return{...e,data:nl(e.data,t.set,t.removed)};case`delivery_target_added`:return t.kind===`email`?{...e,email:{target:t.target,address:t.address??``}}:e;case`delivery_target_removed`:return t.target===e.email?.target?{...e,email:null}:e;case`note`:return t.mentions?.includes(n)?{...e,mention:t.seq,wasMentioned:!0}:e;case`transferred`:return e.inbox&&`step`in t.to?lc({...e,inbox:null,parked:null},t.at):e;case`idle_alert`:return{...e,closesAt:t.closes_at};case`queued`:return{...e,queue:t.queue};case`assigned`:return fc(e,t,n);case`disposition`:return{...e,disposition:t.code};case`closed`:{let t=e.phase===`open`?`wrap-up`:e.phase
;return{...e,isClosed:!0,phase:t,since:null,closesAt:null,parked:null,overdue:null}}case`concluded`:{let r=t.agent===e.assigned?{...e,assigned:``}:e
;return t.agent===n?lc(r,t.at):r}case`stopped`:return lc(e,t.at);case`identified`:case`consult_requested`:case`consult_offered`:case`consult_offer_ended`:case`consult_accepted`:case`consult_ended`:case`parked`:case`unparked`:case`inbox_changed`:case`seen`:case`tags_changed`:case`follow_up_resolved`:case`reply_deadline_missed`:return pc(e,t,n);default:return t.type,e}}
var lc=(e,t)=>e.phase===`done`?e:{...e,phase:`done`,since:null,closesAt:null,doneAt:t}
,uc=(e,t,n,r)=>e.last&&e.last.seq===t?{...e,last:{...e.last,text:n,...r&&{edit:r}}}:e
;function dc(e,{of:t,ranges:n}){let{last:r}=e
,i=r&&(r.edit??r.seq)===t
;return{...e,last:i?{...r,text:ht(r.text,n)}:r}}
function fc(e,t,n){let r={...e,assigned:t.agent}
;return t.agent===n?{...r,phase:e.isClosed?`wrap-up`:`open`}:r}
function pc(e,t,n){let r={...e,...rc(e,t,n)}
;return t.type===`parked`?{...r,since:null,closesAt:null}:!e.invitedAs&&r.invitedAs===`consult`?{...r,since:t.at}:e.invitedAs&&!r.invitedAs&&e.assigned!==n?lc(r,t.at):r}
function mc(e,t,n){let r=new Map(e.here).set(t.party,t)
;return t.role===`customer`?{...e,here:r,customer:t.party,nick:t.nick??``}:t.agent===n?{...e,here:r,phase:`open`,me:t.party,audience:t.audience??`all`}:{...e,here:r}}
function hc(e,{party:t,reason:n,at:r},i){let a=new Map(e.here)
;a.delete(t);
let o={...e,here:a}
;return e.audience!==`all`&&(e.invitedAs===`conference`||e.assigned===i)?o:t===e.me&&n!==`closed`&&e.phase===`open`?lc(o,r):o}
function gc(e,t){let n=_c(e,t)
;if(e.invitedAs!==`consult`)return n;if(t.audience!==`staff`)return{...n,since:e.since};let{seq:r,by:i=0,text:a,at:o}=t
;return{...n,last:{seq:r,text:a,at:o,by:i},since:i===e.me?null:e.since??o}}
function _c(e,{seq:t,by:n=0,text:r,at:i,audience:a,external:o,new_text:s}){if(a!==void 0&&a!==`all`)return e;let c=e.here.get(n)
,l={...e,closesAt:null,last:{seq:t,text:r,at:i,by:n,...s&&{new_text:s}}}
;return n===e.customer&&n?{...l,since:e.since??i}:o||c?.role===`agent`||c?.role===`supervisor`?{...l,since:null,overdue:null}:e}
function el(e,t){let{by:n=0}=t
;if(t.kind===`read`)return n===e.me&&n?{...e,read:Math.max(e.read,t.read)}:e;if(t.kind===`file`&&t.attachment)return e.last?.text?e:uc(e,t.attachment,t.name);if(t.kind===`file`)return gc(e,{...t,type:`message`,text:t.name});if(t.kind!==`nick`)return po(t)?{...e,closesAt:null}:e;let{nick:r}=t
,i=tl(e.here,n,{nick:r})
;return{...e,here:i,nick:n===e.customer?r:e.nick}}
function tl(e,t,n){let r=e.get(t)
;return r?new Map(e).set(t,{...r,...n}):e}
function nl(e,t={},n=[]){let r={...e,...t}
;for(let e
 of n)delete r[e];
return r}
var rl=P(document.hasFocus())
,il=()=>{rl.value=document.hasFocus()
}
;for(let e
 of[`focus`,`blur`])window.addEventListener(e,il);
document.addEventListener(`visibilitychange`,il);
var al=null
;addEventListener(`focusin`,({target:e})=>{e.closest?.(`dialog`)||(al=e)
});
var ol=3
,sl=120
,cl=[[659,0],[880,.16]]
,ll=P(!1)
,Z=null
;function ul(){if(!(Z??=typeof AudioContext>`u`?null:new AudioContext)||Z.state===`running`)return;let{state:e}=Z
;Z.resume().then(()=>{ll.value=!1
}),ll.value=e===`suspended`&&!navigator.userActivation?.hasBeenActive
}
function dl(e,t,n){if(!Z)return null;let r=Z.createOscillator()
,i=Z.createGain()
;return r.frequency.value=t,i.gain.setValueAtTime(0,e),i.gain.linearRampToValueAtTime(n,e+.02),i.gain.exponentialRampToValueAtTime(.001,e+.5),r.connect(i).connect(Z.destination),r.start(e),r.stop(e+.5),r}
function fl(e,t){ul();
let n=Z?.currentTime??0
,r=[]
;for(let i=0
;i<Math.min(Math.max(e,1),sl);i+=ol)for(let[e,a]
of cl)r.push(dl(n+i+a,e,t));
return()=>{for(let e
 of r)e?.stop()
}}
function pl(e){ul(),dl(Z?.currentTime??0,587,e/2)
}
function ml(e,t,n){if(typeof Notification>`u`||Notification.permission!==`granted`)return null;try{let r=new Notification(e,t)
;return r.onclick=()=>{window.focus(),n?.()
},r}catch{return null}}
function hl(e){return[...e.held.value.filter(({unread:t,session:n})=>t.value>0&&e.isActive(n)).map(({session:t,name:n,unread:r})=>({session:t,name:n,count:r.value,open:()=>e.choose(t)})),...e.lists.unread.value.map(t=>({session:t.session,name:A(t.nick,t.session),count:1,open:()=>e.choose(t.session)}))]}
function gl(e,t){let n=new Map
,r=r=>{for(let[e,{note:t}]
of n)r.some(t=>t.session===e)||(t?.close(),n.delete(e));
let i=e.isSettled&&t.isFirst&&!t.isLookedAt
;for(let{session:e,name:t,count:a,open:o}
of r){let r=n.get(e)
,s=i&&a>(r?.count??0)?ml(J(`notify.reply`,{name:N(t)}),{tag:e},o):r?.note
;n.set(e,{count:a,note:s})
}}
,i=D(()=>{let t=hl(e)
;me(()=>r(t))
})
;return()=>{i(),r([])
}}
var _l=(e,t,n=``)=>`data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${ln}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${n}</svg>`)}`
,eu={calm:_l(`#0b5f74`,`#fff`),unread:_l(`#0b5f74`,`#fff`,`<circle cx="19" cy="5" r="5" fill="#f3b766"/>`),rings:_l(`#d23a2b`,`#fff`)}
;function tu(e,t){document.title!==t&&(document.title=t);
let n=document.querySelector(`link[rel="icon"]`)
;n&&n.href!==eu[e]&&(n.href=eu[e])
}
var nu=class{constructor(e){this.isFirst=!navigator.locks,this.id=mr(),this.looked=new Set,this.ended=new AbortController;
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
,ru=1e4
,iu=new ar(`localStorage`,`holdfast.desk.`)
,au={off:0,low:.06,full:.25}
,ou=P(iu.get(`loudness`)??`full`)
;function su(){typeof Notification<`u`&&Notification.permission==="default"&&Notification.requestPermission()
}
function cu(e){let t=new nu(e.agent)
,n=new Map
,r=new AbortController
;for(let e
 of[`pointerdown`,`keydown`])window.addEventListener(e,ul,{signal:r.signal});
let i=n=>{let r=(Date.parse(n.deadline)-e.time())/1e3
,i=t.isFirst?fl(r,au[ou.peek()]):()=>{}
,a=t.isFirst&&!t.isLookedAt?ml(tc(n,`notify.offer`),{body:n.service??n.queue,tag:n.reservation}):null
;return()=>{i(),a?.close()
}}
,a=D(()=>{let t=e.offers.value
;for(let e
 of t)n.has(e.reservation)||n.set(e.reservation,i(e));
for(let[e,r]
of n)t.some(t=>t.reservation===e)||(r(),n.delete(e))
})
,o=C(()=>e.held.value.filter(t=>!rl.value||t!==e.current.value).reduce((e,t)=>e+t.unread.value,e.lists.unread.value.length))
,s=o.peek()
,c=0
,l=D(()=>{let n=o.value
;n>s&&e.isSettled&&t.isFirst&&Date.now()-c>ru&&(c=Date.now(),pl(au[ou.peek()])),s=n
})
,u=gl(e,t)
,d=C(()=>e.held.value.filter(({facts:e})=>ac(e.value)).length)
,f=d.peek()
,p=D(()=>{d.value>f&&e.isSettled&&t.isFirst&&pl(au[ou.peek()]),f=d.value
})
,m=D(()=>{let[t]=e.offers.value
;if(t)return tu(`rings`,tc(t,`title.offer`));let n=o.value
;tu(n?`unread`:`calm`,n?J(`title.unread`,{count:n}):J(`title.calm`))
})
;return()=>{for(let e
 of[a,l,u,p,m,...n.values()])e();
r.abort(),t.stop()
}}
var Q=d({views:`Views`,"view.mine":`Mine`,"view.follow_up":`Follow-up`,"view.all":`All`,"empty.mine":`Nothing is assigned to you. New work is under Team.`,"empty.follow_up":`No conversations need a follow-up.`,partial:`This list may be incomplete at the moment.`,"status.waiting":`Waiting`,"status.active":`Active`,"status.wrap_up":`Wrap-up`,"status.unassigned":`Unassigned`,"status.parked":`Snoozed`,"status.follow_up":`Needs follow-up`,"status.closed":`Completed`,select:`Select {name}`,"select.all":`Select all`,selected:`{count} selected`,actions:`Actions for the selection`,take:`Take`,assign:`Assign`,tag:`Tag`,close:`Complete`,"assign.title":{one:`Assign {count} conversation`,other:`Assign {count} conversations`},"assign.hint":`Snoozed conversations move to this agent and stay snoozed.`,"assign.how":`Handover`,"assign.offer":`Offer now, then to colleagues`,"assign.keep":{one:`Keep for them for {count} hour`,other:`Keep for them for {count} hours`},"assign.kept":`They return to the queue after that time, or when the customer writes. Reply deadlines stop. Live chats cannot wait, and are offered now.`,"tag.title":{one:`Tag {count} conversation`,other:`Tag {count} conversations`},"tag.name":`Tag`,"close.title":{one:`Complete {count} conversation`,other:`Complete {count} conversations`},"close.hint":`Open chats end for the customer too, and unanswered ones move to Needs follow-up. Selected follow-ups are dismissed. This cannot be undone.`,"close.none":`None`,results:`Results`,"results.running":`Working on {number} of {total}…`,"results.done":`{done} of {total} succeeded`,"results.hide":`Hide results`,"done.taken":`Taken`,"done.transferred":`Transferred to {name}`,"done.offered":`Queued for {name}, or else the next available agent`,"done.moved":`Kept for {name}`,"done.tagged":`Tagged {name}`,"done.closed":`Completed`,"done.dismissed":`Follow-up dismissed`,"done.left":`Still open, because a colleague is in it`,"failed.notYours":`Take this conversation first.`,"failed.taken":`{name} has taken this conversation in the meantime.`,"failed.woken":`This conversation is no longer snoozed.`,"failed.ended":`This conversation has already ended.`,"failed.target":`This queue or agent cannot serve the conversation.`,unreadable:`Take this conversation to read it.`,takeOver:`Take over`,reopen:`Reopen`,loading:`Loading…`,pages:`List pages`,page:`Page {number}`,"page.empty":`This page has no entries.`,previous:`Previous`,next:`Next`,"contacts.search":`Search`,"contacts.example":`Name, email, phone or customer number`,"contacts.count":{one:`{count} contact`,other:`{count} contacts`},"contacts.paged":`This list is unsorted, because there are too many contacts. Search to find a person.`,"contacts.first":`The first {count} matches. Type more to narrow them.`,"contacts.none":`No contacts match.`,"contacts.empty":`No contacts yet. Customers appear here when they identify themselves, or when an admin imports them.`,"contacts.type":`Type the start of a name, or an email address, phone number or customer number.`,"view.team":`Team`,"view.open":`Open`,"view.snoozed":`Snoozed`,"view.go":`Go to {name}`,"empty.team":`Nobody is waiting for the team.`,"empty.open":`No conversations are open.`,"empty.snoozed":`No conversations are snoozed.`,"empty.filtered":`Nothing in this list matches.`,omitted:`Live chats not shown: {count}.`,"group.queued":`In the queue`,"group.live":`Live chats`,"group.mentions":`Mentions`,"group.waiting":`Needs reply`,"group.answered":`Replied`,"group.snoozed":`Snoozed`,"group.follow_up":`Needs follow-up`,"status.open":`Open`,"status.late":`Waiting over {time}`,"status.overdue":`Overdue`,mentioned:`Mentioned`,unread:`Unread`,more:`Show more`,search:`Search this list`,"search.all":`Search all conversations`,filter:`Filter`,"filter.state":`Status`,"filter.queue":`Queue`,"filter.service":`Service`,"filter.channel":`Channel`,"filter.agent":`Agent`,"filter.unit":`Unit`,"filter.web":`Web chat`,"filter.any":`Any`,"filter.remove":`Remove filter: {label}`,"select.none":`Clear selection`,spam:`Spam`,"done.assigned":`Assigned to {name}`,"done.spam":`Marked as spam`,conversation:`Conversation`,gone:`This conversation does not exist, or you do not have access to it.`,erased:`This conversation was erased. Its messages and files no longer exist.`},{de:()=>m(()=>import(`./inbox-de.js`),[],import.meta.url)})
;function lu(e,{consult:t,mode:n,agent:r}){let i=e.facts.value.consults.some(e=>!e.agent&&`agent`in e.target&&e.target.agent===r)
,a=(e,t)=>({name:e,label:J(`colleague.${e}Whom`,{name:L(r)}),run:t})
;return[...n===`consult`&&!i?[a(`conference`,()=>e.request({op:`consult`,agent:r,mode:`conference`}))]:[],a(`transfer`,()=>e.request({op:`transfer`,agent:r})),a(`remove`,()=>e.request({op:`end_consult`,consult:t}))]}
function uu({one:e,consult:t}){let n=[`consult`,`transfer`,`end_consult`].some(t=>e.isPending(t))
;return B(`div`,{class:`colleague-actions`,role:`group`,"aria-label":L(t.agent),children:lu(e,t).map(({name:e,label:t,run:r})=>B(V,{small:!0,title:t,disabled:n,onClick:r,children:J(`colleague.${e}`)},e))})}
function du({one:e,consult:{consult:t,mode:n,target:r}}){let i=as(r)
;return B(`li`,{children:[B(dn,{icon:_n}),B(`span`,{class:`grow cut`,children:i}),B(`span`,{class:`small-text soft`,children:J(`people.invited.${n}`)}),X(e.facts.value)&&B(V,{bare:!0,small:!0,"aria-label":J(`colleague.cancelWhom`,{name:i}),onClick:()=>e.request({op:`end_consult`,consult:t}),children:J(`notes.later`)})]})}
var fu=[`mine`,`team`,`open`,`snoozed`,`follow_up`,`all`]
,$=C(()=>[...fu,`contacts`].find(e=>e===G.value.view)??`mine`)
,pu=()=>matchMedia(`(max-width: 720px)`).matches
;function mu(e){let t=Object.keys(G.peek()).filter(e=>e!==`open`||pu())
;return{...Object.fromEntries(t.map(e=>[e,``])),view:e}}
var hu={waiting:`team`,parked:`snoozed`}
;function gu(){let[e,t=``,n]=location.hash.slice(1).split(`/`)
;e===`contacts`&&o(mu(e)),e===`inbox`&&o({...mu(hu[t]??t),...n&&{open:n}})
}
gu(),addEventListener(`hashchange`,gu);
var _u={mine:pt,team:er,open:c,snoozed:_n,follow_up:n,all:hr}
,ed=({queue:e})=>F.value||!!s.value?.queues.some(t=>t.pull&&t.queue===e)
,td=e=>e.board.value?.waiting.filter(t=>ed(t)&&!e.isActive(t.session))??[]
;function nd(e){let{queues:t=[],unattended:n=0,follow_ups:r=0}=e.board.value??{}
,{waiting:i,answered:a,filing:o}=e.order.value
,s=e.lists.assigned.value.filter(({status:e,unread:t,mentioned:n})=>e!==`parked`||t||n)
;return{mine:i.length+a.length+o.length+s.length,team:t.filter(ed).reduce((e,t)=>e+t.waiting,n),follow_up:r}}
function rd({desk:e}){let t=nd(e)
,n=e.lists.unread.value.length>0||e.order.value.waiting.length>0
,r=F.value||!!e.board.value?.unattended||ot()
;return B(`nav`,{class:`inbox-views`,"aria-label":Q(`views`),children:fu.filter(e=>e!==`open`||r).map(e=>{let r=_u[e]
;return B(`a`,{...at(mu(e)),"aria-current":e===$.value?`true`:void 0,children:[B(r,{}),B(`span`,{class:`cut`,children:Q(`view.${e}`)}),!!t[e]&&B(`span`,{class:e===`mine`&&n?`count`:`number`,children:t[e]})]},e)})})}
function id(e,t=``){let n=(e?.agents??[]).filter(({agent:e})=>e!==t)
,r=(e?.queues??[]).map(({queue:e})=>ud(e,n))
;return n.sort((e,t)=>Number(od(e))-Number(od(t))),[...r.map(e=>({...e,status:`${e.hint} · ${e.status}`})),...n.map(cd)]}
var ad=({state:e,load:t,capacity:n})=>e===`ready`?t<n:e!==`not_ready`&&e!==`signed_out`
,od=({state:e})=>e===`signed_out`
;function sd(e,{unit:t,here:n},r){let i=[...n.values()].filter(({audience:e})=>e===`all`).map(({agent:e})=>e)
,a=(e?.agents??[]).filter(({agent:e,units:n})=>n.includes(t)&&![r,...i].includes(e))
,o=(e?.queues??[]).filter(e=>e.unit===t)
;return[...a.filter(e=>!od(e)).map(cd),...o.map(({queue:e})=>ud(e,a)),...a.filter(od).map(cd)]}
function cd(e){let{agent:t,nick:n,skills:i,queues:a}=e
;return{value:`agent ${t}`,label:gt(e),hint:[pe(i),a.map(r).join(`, `)].filter(Boolean).join(` · `),target:{agent:t},status:ld(e),disabled:od(e),warning:ad(e)?``:J(`transfer.agentAway`,{name:N(n||t)})}}
function ld({state:e,load:t,capacity:n}){return e===`signed_out`?J(`invite.signedOut`):e!==`ready`&&e!==`not_ready`?``:`${J(e===`ready`?`own.ready`:`own.notReady`)} · ${J(`invite.load`,{load:t,capacity:n})}`}
function ud(e,t){let n=u.value?ti.value?.[e]:void 0
,i=n??t.some(t=>t.queues.includes(e)&&ad(t))
,a=n??t.filter(({state:t,queues:n})=>t===`ready`&&n.includes(e)).length
;return{value:`queue ${e}`,label:r(e),hint:J(`transfer.queue`),target:{queue:e},status:J(`invite.available`,{count:a}),disabled:!1,warning:i?``:J(`transfer.queueAway`)}}
function dd(e){return e.code===`not_signed_in`?J(`invite.notSignedIn`):e.code===`at_capacity`?J(`invite.atCapacity`):R(e)}
var fd=z(async()=>(await m(async()=>{let{InviteDialog:e}=await import(`./collaboration-InviteDialog.js`)
;return{InviteDialog:e}},__vite__mapDeps([0,1,2]),import.meta.url)).InviteDialog)
,pd=z(async()=>(await m(async()=>{let{Articles:e}=await import(`./assist-assist.js`)
;return{Articles:e}},__vite__mapDeps([3,1,2,4,5,6,7,8]),import.meta.url)).Articles)
,md=z(async()=>(await m(async()=>{let{AssistBar:e}=await import(`./assist-assist.js`)
;return{AssistBar:e}},__vite__mapDeps([3,1,2,4,5,6,7,8]),import.meta.url)).AssistBar)
,hd=z(async()=>(await m(async()=>{let{Summary:e}=await import(`./assist-assist.js`)
;return{Summary:e}},__vite__mapDeps([3,1,2,4,5,6,7,8]),import.meta.url)).Summary)
,gd=z(async()=>(await m(async()=>{let{Translation:e}=await import(`./assist-assist.js`)
;return{Translation:e}},__vite__mapDeps([3,1,2,4,5,6,7,8]),import.meta.url)).Translation)
,_d=z(async()=>(await m(async()=>{let{KeyList:e}=await import(`./commands-KeyList.js`)
;return{KeyList:e}},__vite__mapDeps([9,1,2,10]),import.meta.url)).KeyList)
,ef=z(async()=>(await m(async()=>{let{Palette:e}=await import(`./commands-Palette.js`)
;return{Palette:e}},__vite__mapDeps([11,1,2,12,5,6,13,4,7,14,10]),import.meta.url)).Palette)
,tf=z(async()=>(await m(async()=>{let{ParkDialog:e}=await import(`./parking-ParkDialog.js`)
;return{ParkDialog:e}},__vite__mapDeps([15,1,2]),import.meta.url)).ParkDialog)
,nf=z(async()=>(await m(async()=>{let{BulkBar:e}=await import(`./inbox-BulkActions.js`)
;return{BulkBar:e}},__vite__mapDeps([16,1,2,17]),import.meta.url)).BulkBar)
,rf=z(async()=>(await m(async()=>{let{Reply:e}=await import(`./followUps-Reply.js`)
;return{Reply:e}},__vite__mapDeps([18,1,2,4,5,6,7,19]),import.meta.url)).Reply)
,af=z(async()=>(await m(async()=>{let{Routing:e}=await import(`./routing-Routing.js`)
;return{Routing:e}},__vite__mapDeps([20,21,1,2,22]),import.meta.url)).Routing)
,of=z(async()=>(await m(async()=>{let{Finder:e}=await import(`./search-search.js`)
;return{Finder:e}},__vite__mapDeps([23,1,2,4,5,6,7,12,13,14,24]),import.meta.url)).Finder)
,sf=z(async()=>(await m(async()=>{let{ItemSheet:e}=await import(`./search-search.js`)
;return{ItemSheet:e}},__vite__mapDeps([23,1,2,4,5,6,7,12,13,14,24]),import.meta.url)).ItemSheet)
,cf=z(async()=>(await m(async()=>{let{Matches:e}=await import(`./search-search.js`)
;return{Matches:e}},__vite__mapDeps([23,1,2,4,5,6,7,12,13,14,24]),import.meta.url)).Matches)
,lf=z(async()=>(await m(async()=>{let{RecordDetails:e}=await import(`./search-search.js`)
;return{RecordDetails:e}},__vite__mapDeps([23,1,2,4,5,6,7,12,13,14,24]),import.meta.url)).RecordDetails)
,uf=z(async()=>(await m(async()=>{let{Directory:e}=await import(`./inbox-Directory.js`)
;return{Directory:e}},__vite__mapDeps([25,1,2,12,5,6,13,4,7,14,17]),import.meta.url)).Directory)
,df=z(async()=>(await m(async()=>{let{Earlier:e}=await import(`./side-Earlier.js`)
;return{Earlier:e}},__vite__mapDeps([26,1,2]),import.meta.url)).Earlier)
,ff=5
;async function pf(e,t,n){let r=[]
,i=``
;for(let t=0
;t<ff&&(t===0||i);t+=1){let t=await K(`GET /v1/threads/{thread}`,{path:{thread:e},query:{through:n,cursor:i}})
;r.push(...t.records),i=t.cursor??``
}let a=r.findIndex(e=>e.session===t)
;return(a<0?r:r.slice(0,a)).reverse()}
function mf({one:e,thread:t}){let{data:n}=pn(()=>pf(t,e.session,e.through),e.session)
;return n.value?.length?B(`nav`,{class:`thread row`,"aria-label":J(`thread.title`),children:[B(`span`,{class:`small-text soft`,children:J(`thread.title`)}),n.value.map(t=>B(V,{bare:!0,small:!0,"aria-current":e.past.value?.session===t.session?`true`:void 0,onClick:()=>e.past.value=t,children:[_t(t.started),` `,oi(t.started)]},t.session))]}):null}
var hf={session:``,nick:``,status:`active`,at:``,service:``,queue:null,channel:null,agent:null,workbin:null,tags:[],overdue:!1,readable:!0,unread:!1,mentioned:!1,undelivered:!1}
,gf=({status:e})=>e===`active`||e===`wrap_up`
;function _f({mentioned:e,inbox:t,agent:n,unread:r},i){return!!(e||(t?t.unread&&(n??i)===i:r))}
var ep=({status:e,at:t,inbox:n})=>e===`waiting`?t:n?.waiting_since??null
;function tp({waiting:e,open:t}){let n=t.filter(({state:e,agent:t})=>e===`online`||t).map(e=>({...e,status:e.state===`online`?e.agent?`active`:`unassigned`:`wrap_up`}))
;return[...e.map(e=>({...e,status:`waiting`})),...n].map(e=>({...hf,...e,nick:e.nick??``,at:e.since,overdue:!!e.overdue}))}
function np(e){let{session:t,service:n,queue:r,channel:i=null,tags:a=[],started:o}=e
,s=e.ended?e.state===`closed`?`closed`:`wrap_up`:e.parked?`parked`:`open`
,c=e.inbox?e.inbox.assignee:e.last_agent??e.agents.at(-1)??null
;return{...hf,session:t,service:n,queue:r,channel:i,tags:a,at:o,status:s,agent:c,nick:e.contact.name??``}}
var rp=[`state`,`queue`,`service`,`channel`,`agent`,`unit`]
;function ip(e,t){let{nick:n,subject:i,preview:a,queue:o,service:s,tags:c}=e
,l=e.agent??e.workbin?.match(/^agent:(.*)/)?.[1]
,u=t.state===`late`&&e.status===`waiting`&&ei(e.at).heat===`hot`
,d=t.state===`overdue`&&e.overdue
,f={state:u||d?t.state:e.status,queue:o,service:s,agent:l,channel:e.channel??`web`,unit:O(s)?.unit}
,p=[n,i,a?.text,o&&r(o),l&&L(l),...c.map(ne)]
,m=H(t.text??``).split(/\s+/)
;return rp.every(e=>!t[e]||t[e]===f[e])&&m.every(e=>H(p.join(` `)).includes(e))}
var ap=[`queued`,`live`,`mentions`,`waiting`,`answered`,`snoozed`,`follow_up`]
;function op(e,t){return t&&e.mentioned?`mentions`:e.status===`open`?ep(e)?`waiting`:`answered`:e.status===`parked`?t&&e.unread?`waiting`:`snoozed`:e.status===`follow_up`?`follow_up`:e.status===`waiting`?`queued`:`live`}
function sp(e,t){let n=e=>Date.parse(ep(e)??``)||0
,r=[...new Map(e.map(e=>[e.session,e])).values()].sort((e,t)=>n(e)-n(t))
;return ap.map(e=>[e,r.filter(n=>op(n,t)===e)]).filter(([,e])=>e.length>0)}
var cp=3e5
;function lp({desk:e,session:t,name:n,channel:r,class:i,badges:a,wait:o,time:s,children:c}){let l=e.chosen.value===t
;return B(`li`,{class:`listed`,children:[B(`a`,{class:`line ${i} ${l?`here`:``}`,"aria-current":l?`true`:void 0,"data-session":t,...at({open:t},()=>e.choose(t)),children:[B(gi,{channel:r??void 0}),B(`span`,{class:`name`,children:[B(`b`,{class:`cut`,dir:`auto`,children:n}),a]}),o?B(up,{...o}):B(`span`,{class:`time`,children:s}),c]}),B(`label`,{class:`select`,children:B(`input`,{type:`checkbox`,"aria-label":Q(`select`,{name:n}),checked:e.bulk.selected.value.includes(t),onChange:({currentTarget:n})=>e.bulk.select([t],n.checked)})})]})}
function up({since:t,due:n,isOverdue:r}){let i=Date.parse(t)
,a=r?1:(I.value-i)/(n?Date.parse(n)-i:cp)
,o=a>=1?`hot`:a>=2/3?`warm`:``
;return B(W,{children:[B(`span`,{class:`time wait ${o}`,children:e(he(t))}),B(`span`,{class:`tide ${o}`,style:{"--t":a.toFixed(2)}})]})}
var dp=({agent:e,workbin:t})=>e?L(e):t?oe(t):``
;function fp({session:e,readable:t,status:n,preview:r}){let i=k(null)
,a=t&&!r&&(n!==`follow_up`||F.value||ot())
;return E(()=>{let t=a
;return eo(e,()=>t).then(e=>{t&&(i.value=e),t&&e?.isSample&&(da.value=!0)
}),()=>{t=!1
}},[e,a,n===`unassigned`,ma.value]),i.value}
function pp({desk:e,entry:t,found:i}){let{session:a,status:o,queue:s,channel:c,preview:l,overdue:u}=t
,d=fp(t)
,f=t.subject||d?.subject
,p=ep(t)
,m=_f(t,e.agent)
,h=e.chosen.value!==a&&e.store.get(`session.${a}.draft.all`)
,g=[s?r(s):j(t.service),...t.tags.map(ne)]
,_=i?.result||(i||o===`wrap_up`)&&Q(`status.${o}`)
;return B(lp,{desk:e,session:a,name:A(fe(t.nick)||fe(d?.nick)||i?.alias,a),channel:c,class:`${m?`unread`:``} ${i?`hit`:``}`,wait:p?{since:p,due:t.inbox?.reply_by,isOverdue:u}:null,time:B(`time`,{dateTime:t.at,children:i?.time??cn(t.at)}),badges:B(W,{children:[t.mentioned?B(`span`,{class:`count mention`,children:Q(`mentioned`)}):m&&B(`span`,{class:`dot on`,children:B(`span`,{class:`unseen`,children:Q(`unread`)})}),t.undelivered&&B(`span`,{class:`overdue`,children:J(`followUp.undelivered`)}),u&&B(`span`,{class:`overdue`,children:J(`line.overdue`)})]}),children:[f&&B(`span`,{class:`last subject cut`,dir:`auto`,children:f}),i?.snippets||t.readable&&B(`span`,{class:`last opening cut`,dir:`auto`,children:[h?B(`b`,{class:`draft`,children:[J(`line.draft`),` `]}):l?.from_customer===!1&&B(n,{size:`small`}),h||(l??d)?.text]}),B(`span`,{class:`details`,children:[B(ia,{channel:c??void 0,bare:!0}),B(`span`,{class:`cut grow`,children:g.filter(Boolean).join(` · `)}),B(`span`,{class:`cut end`,children:[_,($.value!==`mine`||t.agent!==e.agent)&&dp(t)].filter(Boolean).join(` · `)})]})]})}
var mp=`finish`
,hp=`finish-menu`
;function gp({one:e}){return B(`span`,{class:`own complete`,children:[B(V,{small:!0,icon:h,"aria-label":J(`finish.go`),disabled:e.isPending(`conclude`),onClick:_p,children:B(`span`,{class:`word`,children:J(`finish.go`)})}),B(g,{id:hp,label:J(`finish.long`),icon:ue,form:!0,children:B(em,{one:e})})]})}
var _p=()=>document.querySelector(`#${mp}`)?.requestSubmit()
;function em({one:e}){let{service:t,disposition:n,phase:r}=e.facts.value
,i=k(``)
,a=function(e){return(s.value?.services.find(t=>t.service===e)?.dispositions??[]).map(e=>({value:e,label:mn(e)}))}(t)
,o=e.draft(`result`)
,c=e.draft(`finish`)
,l=e.isPending(`conclude`)
,u=t=>{let n=String(new FormData(t).get(`disposition`)??``).trim()
,r=de(a,n)
;if(t.closest(`[popover]`)?.togglePopover(!!n&&a.length>0&&!r),n&&a.length&&!r){let e=a.map(({label:e})=>N(e)).slice(0,8)
;i.value=J(`finish.unknown`,{name:N(n),names:e.join(`, `)});
return}let o=r?.value??n
,s=String(new FormData(t).get(`note`)??``).trim()
;e.complete({...o?{disposition:o}:{},...s?{note:s}:{}})
}
;return B(`form`,{id:mp,class:`conclude`,hidden:r===`done`,onSubmit:e=>{e.preventDefault(),r!==`done`&&u(e.currentTarget)
},children:[B(f,{name:`disposition`,label:J(`finish.result`),choices:a,text:o.value,hint:n&&mn(n),onText:e=>{o.value=e,i.value=``
},trouble:i.value}),B(mt,{label:J(`finish.note`),name:`note`,lines:2,value:c.value,onInput:({currentTarget:e})=>c.value=e.value}),e.hasModel&&B(hd,{session:e.session,note:c,isAutomatic:r===`wrap-up`}),B(V,{type:`submit`,primary:!0,icon:h,disabled:l,children:[l?st(`talk.sending`):J(`finish.go`),` `,B(`kbd`,{children:Y(`finish`)})]}),O(t)?.inbox&&B(`div`,{class:`row`,children:[B(V,{bare:!0,small:!0,disabled:l,popovertarget:`finish-menu`,onClick:()=>e.complete({dismiss:!0}),children:J(`finish.noReply`)}),B(V,{bare:!0,small:!0,icon:si,disabled:l,popovertarget:`finish-menu`,onClick:()=>e.complete({spam:!0}),children:J(`finish.spam`)})]})]})}
function tm({desk:e,one:t}){let{phase:n,isClosed:r,audience:i,invitedAs:a,service:o}=t.facts.value
;return n===`taking`?B(`p`,{class:`done`,children:J(`done.taking`,{name:N(t.name)})}):n===`wrap-up`&&i===`all`&&!a?B(`div`,{class:`done wrap-up`,children:[B(`p`,{children:J(`done.file`)}),B(em,{one:t})]}):r?B(nm,{desk:e,one:t}):o?B(rm,{desk:e,one:t}):null}
function nm({desk:e,one:t}){let n={session:t.session}
,{disposition:r,phase:i}=t.facts.value
,{error:a,run:o}=fr()
,s=k(null)
,c=hn(()=>e.board.value?.follow_ups).value
,l=i===`reading`||$.value===`follow_up`
,{data:u,problem:d}=pn(async()=>l?K(`GET /v1/follow-ups/{session}`,{path:n}):null,`${l}`,c)
;if(u.value)return B(rf,{desk:e,...n,title:J(`followUp.${u.value.entry.reason}`),reach:d.value?void 0:u.value.reach,problem:d.value?.details,onClose:()=>e.choose(null)});if(s.value)return B(rf,{desk:e,...n,reach:s.value,isReopening:!0,onClose:()=>s.value=null});let f=async()=>s.value=await K(`GET /v1/records/{session}/reach`,{path:n})
;return B(im,{desk:e,one:t,text:r?J(`done.as`,{result:N(mn(r))}):J(`done.done`),children:[!e.only&&B(V,{onClick:()=>void o(f),children:Q(`reopen`)}),B(tr,{text:a.value})]})}
function rm({desk:e,one:t}){let{session:n}=t
,{parked:r,assigned:i,queue:a,phase:o}=t.facts.value
,s=pn(()=>K(`GET /v1/inbox/{session}`,{path:{session:n}}),n,`${r?.seq} ${i} ${a}`).data.value
,c=s&&[Q(`status.${s.status}`),dp(s)].filter(Boolean).join(` · `)
,l=!!r||s?.status===`parked`
,u=F.value&&!e.only&&(o===`reading`||$.value!==`mine`)
,d=p()&&(l||u||s?.status===`waiting`&&ed(s))
,f=T(`inbox`,`watch`,e.isServing)
;return B(im,{desk:e,one:t,text:r?J(`done.parked`,{due:cn(r.due)}):c??``,children:[u&&B(W,{children:[B(V,{bare:!0,title:J(`done.whyLong`),onClick:()=>t.dialog.value=`routing`,children:J(`done.why`)}),B(`a`,{class:`button`,...f,href:`${f.href}?monitor=${n}`,children:J(`done.coach`)})]}),d&&B(V,{primary:o===`reading`,disabled:e.pulling.value.has(n),onClick:()=>void e.pull(n,i),children:l?J(`workbin.resume`):Q(i?`takeOver`:`take`)})]})}
function im({desk:e,one:t,text:n,children:r}){let i=S(null)
,a=t.facts.value.phase===`done`
;return E(()=>{a&&document.activeElement===document.body&&i.current?.querySelector(`button`)?.focus()
},[]),B(`div`,{ref:i,class:`done row`,children:[B(`span`,{class:`grow`,children:n}),a&&B(am,{desk:e,one:t,primary:!0}),a&&B(V,{onClick:()=>e.close(t.session),children:J(`done.close`)}),r]})}
function am({desk:e,one:t,primary:n=!1}){let r=e.conversations.value.get(e.order.value.waiting[0]??``)
,i=e.lists.listed.value.filter(({session:e,status:n})=>e!==t.session&&n===`open`)
,a=i.find(({session:t})=>t===e.lists.near(1))??i[0]
,o=r??(a&&{session:a.session,name:A(a.nick,a.session)})
;return!o||e.only?null:B(V,{primary:n,small:!n,class:`next`,onClick:()=>e.choose(o.session),children:B(`span`,{class:`cut`,children:J(`done.next`,{name:N(o.name)})})})}
var om=(e,t)=>{switch(e.type){case`queued`:case`offered`:case`away`:case`back`:case`stopped`:return null;case`identified`:return t.events.peek().find(({type:e})=>e===`identified`)?.seq===e.seq?null:rs(e,t);case`joined`:return e.party.role===`customer`?null:rs(e,t);case`concluded`:return e.agent===b.value?.agent?null:rs(e,t);case`disposition`:return rs({...e,code:mn(e.code)},t);default:return rs(e,t)}}
,sm=36e5
,cm=8
,lm=720*sm
;function um(e){let t=new Date(e+2*sm-1).setMinutes(0,0,0)
,n=t=>{let n=new Date(e)
;return n.setDate(n.getDate()+t),n.setHours(cm,0,0,0)}
,r=(8-new Date(e).getDay())%7
;return[t,n(1),n(r>1?r:r+7)]}
var dm=e=>new Date(e-new Date(e).getTimezoneOffset()*6e4).toISOString().slice(0,16)
;function fm({one:e}){return B(g,{label:J(`park.go`),icon:_n,worded:!0,children:[B(`p`,{class:`small-text soft`,children:J(`park.hint`)}),um(I.value).map((t,n)=>B(V,{bare:!0,disabled:e.isPending(`park`),"aria-label":J(`park.until`,{due:cn(t,I.value)}),onClick:()=>e.park({due:new Date(t).toISOString()}),children:cn(t,I.value)},n)),B(V,{bare:!0,icon:ri,onClick:()=>e.dialog.value=`park`,children:J(`park.options`)})]})}
var pm=e=>s.value?.agents.filter(({units:t})=>t.includes(e))??[]
;function mm({agent:e,nick:t},n){let r=n.some(n=>n.agent!==e&&[n.agent,n.nick].map(H).includes(H(t)))
;return t&&!r?t:e}
var hm=e=>e.split(/(?:^|[\s(,;])@(?=\S)/).slice(1)
;function gm(e,t){let n=hm(e).map(H).flatMap(e=>{let n=t=>t!==``&&e.startsWith(H(t))&&!/^[-_.@]?[\p{L}\p{N}]/u.test(e.slice(H(t).length))
;return t.filter(({agent:e,nick:t})=>n(e)||n(t)).flatMap(e=>[e.agent,mm(e,t)].filter(n).map(({length:t})=>({agent:e.agent,length:t}))).sort((e,t)=>t.length-e.length)[0]?.agent??[]})
;return[...new Set(n)]}
var _m={mentions:20,words:5}
,eh=(e,t)=>hm(e).slice(0,_m.mentions).flatMap(e=>{let n=e.match(/[\p{L}\p{M}\p{N}]+/gu)?.slice(0,_m.words)??[]
,r=n.map((e,t)=>n.slice(0,t+1).join(` `))
;return r.filter((e,n)=>r.slice(0,n).every(t))})
,th=e=>/(?:^|[\s(,;])@(\S*|\S+(?: [^\s@]*){1,4})$/.exec(e)?.[1]
;function nh(e,t){if(!e.includes(` `))return t;let n=H(e)
;return e.endsWith(` `)&&t.some(({agent:e,nick:t})=>e===n||H(t)===n)?[]:t.filter(({nick:t})=>` ${H(t)}`.includes(` ${n}${e.endsWith(` `)?` `:``}`))}
var rh=`agent `
,ih=`queue `
,ah=`step `
,oh=e=>(O(e)?.steps??[]).map(({step:e,title:t})=>({value:ah+e,label:t,group:J(`transfer.step`)}))
,sh=`transfer`
;function ch({one:e}){let t=k(``)
,n=k(``)
,r=e.draft(`transfer`)
,i=k(!0)
,a=k(!1)
,o=ii(t.value,a.value)
,c=id(s.value,b.value?.agent)
,l=e=>c.filter(({value:t})=>t.startsWith(e))
,u=[...l(ih),...oh(e.facts.value.service),...l(rh)]
,d=u.some(({value:e})=>e.startsWith(ah))
,p=a=>{let o=new FormData(a)
,s=String(o.get(`target`)??``).trim()
,c=de(u,s)??u.find(({value:e})=>e.slice(6).toLowerCase()===s.toLowerCase())
;if(u.length&&!c){let e=u.map(({label:e})=>N(e)).slice(0,8)
;n.value=J(`transfer.unknown`,{name:N(s),names:e.join(`, `)});
return}let l=function(e,t){return e.startsWith(ah)?{step:e.slice(5),return:t}:e.startsWith(rh)?{agent:e.slice(6)}:{queue:e.slice(6)}}(c?.value??`${o.get(`kind`)} ${s}`,i.value)
;e.forget(`transfer`),r.value.trim()&&e.model.thread.post({op:`note`,text:r.value.trim()}),e.model.thread.post({op:`transfer`,...l}),r.value=``,t.value=``,n.value=``,a.closest(`[popover]`)?.hidePopover()
}
;return B(g,{id:sh,label:J(`transfer.go`),icon:tn,worded:!0,form:!0,onToggle:e=>{a.value=e,e||([t.value,n.value]=[``,``])
},children:B(`form`,{class:`transfer`,onSubmit:e=>{e.preventDefault(),p(e.currentTarget)
},children:[!s.value&&B(mt,{label:J(`transfer.kind`),name:`kind`,choices:[{value:`queue`,label:J(`transfer.queue`)},{value:`agent`,label:J(`transfer.colleague`)}]}),B(f,{name:`target`,label:J(d?`transfer.toOrStep`:s.value?`transfer.to`:`transfer.name`),empty:o,choices:u,text:t.value,onText:e=>{t.value=e,n.value=``
},trouble:n.value}),B(`p`,{class:`availability`,role:`status`,children:de(c,t.value)?.warning}),de(u,t.value)?.value.startsWith(ah)&&B(`label`,{class:`row`,children:[B(`input`,{type:`checkbox`,checked:i.value,onChange:({currentTarget:e})=>i.value=e.checked}),J(`transfer.return`)]}),B(mt,{label:J(`transfer.note`),name:`word`,lines:2,value:r.value,onInput:({currentTarget:e})=>r.value=e.value}),e.hasModel&&a.value&&B(hd,{session:e.session,note:r,isAutomatic:!0,isTemporary:!0}),B(V,{type:`submit`,primary:!0,children:J(`transfer.go`)})]})})}
var lh=30
;function uh({inbox:e,unit:t,service:n},i){let a=e?.assignee
,o=(e,t,n,r)=>({value:e,label:t,status:n,request:r})
,c=pm(t).filter(({agent:e})=>e!==i&&e!==a)
,l=s.value?.queues.filter(e=>e.unit===t)??[]
;return[...a===i?[]:[o(i,J(`assign.me`),``,{op:`pull`,...a&&{from:a}})],...c.map(e=>o(e.agent,gt(e),e.state===`signed_out`?J(`invite.signedOut`):``,{op:`transfer`,agent:e.agent})),...l.map(({queue:e})=>o(e,r(e),J(`assign.queue`),{op:`transfer`,queue:e})),...(O(n)?.steps??[]).map(({step:e,title:t})=>o(e,t,J(`transfer.step`),{op:`transfer`,step:e}))]}
function dh({one:e,me:t}){let n=k(``)
,r=k(!1)
,i=ii(n.value,r.value,e.facts.value.unit)
,a=e.facts.value.inbox?.assignee
,o=uh(e.facts.value,t)
,s=l(o,n.value).slice(0,lh)
;return B(g,{id:sh,class:`assign`,label:J(`assign.title`),text:a?L(a):J(`assign.go`),icon:pt,worded:!0,onToggle:e=>{r.value=e,e||(n.value=``)
},children:[B(`input`,{class:`field`,"aria-label":J(`assign.find`),placeholder:J(`assign.find`),value:n.value,onInput:({currentTarget:e})=>n.value=e.value,onKeyDown:t=>{let[n]=l(o,t.currentTarget.value)
;t.key===`Enter`&&!t.isComposing&&n&&(t.preventDefault(),te(sh),e.request(n.request))
}}),s.map(({label:t,status:n,request:r})=>B(V,{bare:!0,onClick:()=>e.request(r),children:[B(`bdi`,{class:`cut`,children:t}),` `,B(`span`,{class:`soft small-text`,children:n})]},JSON.stringify(r))),s.length===0&&B(`p`,{class:`soft`,children:i})]})}
function fh({one:e,isServing:t}){return B(g,{label:J(`more.title`),icon:lr,children:[t&&B(V,{bare:!0,onClick:()=>e.model.thread.post({op:`close`}),children:J(`more.close`)}),B(V,{bare:!0,onClick:()=>e.leave(),children:J(t?`more.leave`:`more.leaveCoaching`)})]})}
function ph({desk:e}){let t=e.order.value.waiting.length
;return e.only?null:B(V,{bare:!0,small:!0,class:`back`,"aria-label":J(`sheet.back`,{count:t}),onClick:()=>e.choose(null,!1),children:[B(an,{class:`back-arrow`}),t||``]})}
function mh({desk:e,one:t,onPerson:n}){let{phase:r,invitedAs:i,inbox:a,isClosed:o,data:c}=t.facts.value
,l=X(t.facts.value)
,{value:u}=t.model.events
,d=q(()=>c[`customer.subject`]||ha(u).text,[u])
,f={name:``,identifiers:[],channel:pa(u),forward:{model:t.model,subject:c[`customer.subject`]??``}}
;return B(`header`,{children:[B(ph,{desk:e}),B(`div`,{class:`grow`,children:[B(`h2`,{class:`cut`,dir:`auto`,children:t.name}),B(`p`,{class:`topic cut`,dir:`auto`,title:d,children:d})]}),B(`div`,{class:`actions`,children:[l&&!a&&p()&&B(V,{bare:!0,small:!0,icon:ni,iconLabel:J(`invite.go`),title:J(`invite.long`),onClick:()=>t.dialog.value=`invite`}),l&&oa(s.value?.channels,f).length>0&&B(V,{bare:!0,small:!0,icon:ie,iconLabel:ea(`email.forward`),onClick:()=>e.newMessage.value=f}),l&&a&&B(dh,{one:t,me:e.agent}),!a&&(l||r===`reading`&&!o&&F.value)&&B(ch,{one:t}),t.canPark&&B(fm,{one:t}),l&&a&&B(V,{bare:!0,small:!0,icon:si,"aria-label":J(`finish.spam`),onClick:()=>t.complete({spam:!0}),children:Q(`spam`)}),l&&B(gp,{one:t}),r===`open`&&i&&B(V,{small:!0,onClick:()=>t.leave(),children:J(`colleague.leave.${i}`)}),r===`open`&&!i&&!a&&B(fh,{one:t,isServing:l})]}),B(V,{small:!0,class:`fold`,icon:ce,iconLabel:J(`person.title`),onClick:n})]})}
function hh({one:e,past:t}){return B(W,{children:[B(`p`,{class:`notice quiet`,children:[B(`span`,{class:`grow`,children:J(`past.title`,{service:j(t.service),day:un(t.started)})}),B(V,{small:!0,onClick:()=>e.past.value=null,children:J(`past.back`)})]}),B(gh,{session:t.session,through:e.through},t.session)]})}
function gh({session:e,through:t}){let n=k(null)
,r=k(``)
;return E(()=>(is(e,t).then(e=>n.value=e,e=>r.value=e instanceof dr?R(e.details):String(e)),()=>n.peek()?.dispose()),[e]),n.value?B(aa,{model:n.value,describe:om}):B(`p`,{class:`roll waits`,role:`status`,children:r.value||J(`past.loads`)})}
var _h=5
,eg=8e3
;function tg(e,t){let n=k(0)
,r=k(``)
,i=t.length>0?document.querySelector(`#write`):null
,a=i?.value===e.value?i.selectionStart:e.value.length
,o=r.value===e.value?void 0:th(e.value.slice(0,a))
,s=o===void 0?[]:l(nh(o,t).map(e=>({...e,value:e.agent,label:e.nick||e.agent})),o).slice(0,_h)
,c=Math.min(n.value,s.length-1)
,u=r=>{i&&r&&(i.setRangeText(`${mm(r,t)} `,a-(o?.length??0),a,`end`),e.value=i.value,n.value=0)
}
,d=t=>{if(s.length===0||t.isComposing||t.altKey)return!1;let i={ArrowDown:1,ArrowUp:-1}[t.key]
;if(i)n.value=(c+i+s.length)%s.length;
else if(t.key===`Enter`||t.key===`Tab`)u(s[c]);
else if(t.key===`Escape`)r.value=e.value;
else return!1;return t.preventDefault(),!0}
,f=s.length>0&&B(`div`,{id:`mentions`,class:`menu choices`,role:`listbox`,"aria-label":J(`mention.title`),children:s.map((e,t)=>B(`div`,{id:`mentions-${t}`,role:`option`,tabIndex:-1,"aria-selected":t===c,onPointerDown:e=>e.preventDefault(),onClick:()=>u(e),children:[B(`bdi`,{children:e.label}),` `,B(`span`,{class:`soft small-text`,children:e.agent})]},e.agent))})
;return{onKey:d,suggestions:f,list:f?{id:`mentions`,row:`mentions-${c}`}:void 0}}
function ng({one:{model:e},me:t}){let n=e instanceof _e?Object.entries(e.composing.value):[]
,r=new Set([...n.filter(([,e])=>I.value-e<eg).map(([e])=>e),...[...e.typists.value.keys()].flatMap(t=>e.party(t)?.agent??[])])
;r.delete(t);
let i=[...r].map(e=>N(L(e))).join(`, `)
;return B(`div`,{"aria-live":`polite`,children:i&&B(`p`,{class:`notice replying`,children:J(`sheet.replying`,{names:i,count:r.size})})})}
var rg=e=>JSON.parse(e)
;function ig({name:e}){return B(`p`,{class:`row grow`,children:[B(di,{}),B(`span`,{class:`cut`,dir:`auto`,children:e})]})}
function ag({file:e}){return e.value?B(`div`,{class:`row attached`,children:[B(ig,{name:rg(e.value)[1]}),B(V,{bare:!0,small:!0,iconLabel:J(`responses.noFile`),icon:i,onClick:()=>e.value=``})]}):null}
var og={choices:5,letters:24}
;function sg(e,t){if(e)return JSON.parse(e);let n=t.split(`
`).map(e=>e.trim()).filter(Boolean)
;if(n.length)return{type:n.length<=og.choices&&n.every(e=>e.length<=og.letters)?`quick_replies`:`list`,items:n.map((e,t)=>({id:String(t+1),title:e}))}}
function cg({shown:e,lines:t,isOpen:n}){let r=sg(e.value,t.value)
;return!r&&!n.value?null:B(`div`,{class:`beside`,children:[e.value&&r?B(co,{content:r}):B(`textarea`,{name:`choices`,class:`field`,dir:`auto`,rows:3,"aria-label":J(`choices.lines`),placeholder:J(`choices.lines`),value:t.value,ref:e=>{e&&!t.peek()&&e.focus()
},onInput:({currentTarget:e})=>{t.value=e.value
}}),B(V,{bare:!0,small:!0,iconLabel:J(`choices.drop`),icon:i,onClick:()=>{e.value=``,t.value=``,n.value=!1
}})]})}
var lg=`responses`
;function ug({finder:e,customer:t,channel:n,onTake:r}){let i=S(null)
,a=e.found.value
,o=e.at.value
;if(E(()=>i.current?.querySelector(`[aria-selected="true"]`)?.scrollIntoView({block:`nearest`}),[o]),!a)return null;let s=a[o]
;return B(`div`,{class:`responses`,children:[B(`div`,{id:lg,ref:i,role:`listbox`,"aria-label":J(`responses.title`),class:`found`,children:[a.map((t,n)=>B(`div`,{id:`${lg}-${n}`,class:`response`,role:`option`,tabIndex:-1,"aria-selected":n===o,onPointerMove:()=>e.at.value=n,onPointerDown:e=>e.preventDefault(),onClick:r,children:[B(`b`,{class:`cut`,dir:`auto`,children:t.shortcut??t.name}),B(`span`,{class:`cut soft`,dir:`auto`,children:t.text})]},t.name)),!a.length&&B(`p`,{class:`soft`,children:J(`responses.none`)})]}),s&&B(dg,{one:s,customer:t,channel:n})]})}
function dg({one:{text:e,content:t,file:n},customer:r,channel:i}){let a=i?.capabilities&&na(e,t,i.capabilities)
;return B(`div`,{class:`preview`,children:[B(`p`,{class:`small-text soft`,children:J(`responses.seen`,{name:r})}),!a&&B(`div`,{class:`message mine last`,children:B(`div`,{class:`what`,children:[B(uo,{text:t?so(e,t):e,markdown:!i}),t&&B(co,{content:t}),n&&B(ig,{name:n})]})}),i&&B(fi,{channel:i,text:e,content:t,hasFile:!!n}),B(`p`,{class:`small-text soft how`,children:[B(`kbd`,{children:`↑`}),` `,B(`kbd`,{children:`↓`}),` `,J(`commands.choose`),` `,B(`kbd`,{children:`Enter`}),` `,J(`responses.take`)]})]})}
var fg=e=>e.match(/(?:^|\n)\/([^\n/]*)$/)?.[1]??null
,pg=(e,t)=>e.replace(/\/[^\n/]*$/,()=>t)
,mg=class{constructor(e){this.found=P(null),this.at=P(0),this.typed=null,this.answer=Promise.resolve(),this.session=e
}
look(e){e!==this.typed&&(this.typed=e,this.at.value=0,e===null?this.found.value=null:this.answer=this.ask(e))
}
move(e){let{length:t}=this.found.value??[]
;t&&(this.at.value=(this.at.value+e+t)%t)
}
async take(){return await this.answer,this.found.value?.[this.at.value]}
async ask(e){let{responses:t}=await K(`GET /v1/responses`,{query:{session:this.session,q:e}}).catch(()=>({responses:[]}))
;e===this.typed&&(this.found.value=t)
}
}
;function hg(e,{text:t,shown:n,file:r,isOn:i}){let a=q(()=>new mg(e),[e])
,o=i?fg(t.value):null
;return E(()=>a.look(o),[a,o]),q(()=>{let e=!1
,o=!1
,s=async()=>{e=!0,a.look(fg(t.peek()));
let i=await a.take()
;i&&(t.value=pg(t.peek(),i.text),n.value=i.content?JSON.stringify(i.content):``,i.file&&(r.value=JSON.stringify([i.name,i.file]))),i&&o&&setTimeout(()=>document.querySelector(`#write`)?.form?.requestSubmit()),e=!1,o=!1
}
;return{finder:a,take:s,onKey:n=>{let r=a.found.peek()
;if(!i||fg(t.peek())===null||r?.length===0)return!1;let c={ArrowDown:1,ArrowUp:-1}[n.key]
;if(c)a.move(c);
else if(es(n))e?o=!0:s();
else return!1;return n.preventDefault(),!0}}},[a,t,n,r,i])}
function gg({desk:e,one:t,name:n,channel:r}){let{audience:a,inbox:o,unit:s,service:c,phase:l}=t.facts.value
,u=l!==`open`
,d=u||a!==`all`
,f=d?`staff`:t.to.value
,p=f===`staff`
,m=r?.kind===`email`&&!p
,h=N(n)
,g=k(!1)
,_=t.draft(f)
,[v,y,b]=[t.draft(`content`),t.draft(`choices`),t.draft(`file`)]
,{finder:ee,take:te,onKey:ne}=hg(t.session,{text:_,shown:v,file:b,isOn:!p})
,C=ee.found.value
,w=t.draft(`quote`)
,re=sa(r)
,T=p?null:re
,E=r?.templates.length&&!p?()=>t.dialog.value=`template`:void 0
,ie=p?void 0:sg(v.value,y.value)
,ae=t.canPark&&!p&&!T
,oe=!!o&&ae
,D=p&&(o||O(c)?.inbox)
;nt(e=>D?[``,...eh(_.value,e)]:[],s);
let se=D?pm(s).filter(({agent:t})=>t!==e.agent):[]
,ce=tg(_,se)
,A=gm(_.value,se).map(L).join(`, `)
,j=S(null)
,le=e=>{j.current=e,document.querySelector(`#write`)?.form?.requestSubmit(),j.current=null
}
,ue=function(e){let t=e.draft(`began`)
,n=e.draft(`all`).value.trim()!==``
;return ct(()=>{t.value=n?t.value||String(e.lastShown):``
}),()=>Math.min(Number(t.value)||1/0,e.lastShown)}(t)
,de=q(ue,[t.dialog.value])
,M=e=>o&&!p?{unless_answered:!0,after:e}:void 0
;ct(()=>{e.wantsToWrite&&document.getElementById(`write`)?.focus()
},[]);
let fe=e=>{t.fresh.value=void 0;
let n=gm(e,se)
;if(p&&(o||u||n.length>0))return void t.model.thread.post({op:`note`,text:e,mentions:n});let i=ue()
,a=m&&r.cc?{cc:_i(t.model,t.facts.value.data)}:{}
,s=w.value&&!p?{reply_to:Number(w.value)}:{}
,c=t.model.send(function(e,t){return!t||![`quick_replies`,`list`].includes(t.type)||so(e,t)!==e?e:`${e}
${_o(t.items.map(({title:e=``})=>e))}`}(e,ie),{audience:f,...s,...M(i),...a,...ie?{content:ie}:{}})
;p||(b.value&&t.model.files?.addFromResponse(...rg(b.value),M(i)),j.current&&t.afterSending(c,j.current,i),t.draft(`began`).value=``,w.value=``,b.value=``,v.value=``,y.value=``,g.value=!1)
}
;return ct(()=>{d&&(t.to.value=t.draft(`staff`).value?`staff`:`all`)
},[d,_.value]),B(`div`,{class:`writes`,children:[T&&B(ta,{obstacle:T,onTemplate:E}),t.hasModel&&!C&&!u&&B(md,{one:t,onSend:p||T?void 0:fe}),C&&B(ug,{finder:ee,customer:h,channel:r,onTake:()=>void te()}),B(ng,{one:t,me:e.agent}),ce.suggestions,B(cs,{id:`write`,class:p?`whispers`:``,draft:_,onKey:e=>{if(ce.onKey(e)||ne(e)||m&&!e.altKey&&!e.ctrlKey&&!e.metaKey)return!0;if(es(e)&&(T||e.target.form?.reportValidity()===!1))return e.preventDefault(),!0;let t=e.isComposing?void 0:_s(e)?.name
;return!(t===`sendAndPark`&&ae)&&!(t===`sendAndComplete`&&oe)?!1:(e.preventDefault(),le(t===`sendAndPark`?`park`:`conclude`),!0)},list:C?.length?{id:lg,row:`${lg}-${ee.at.value}`}:ce.list,disabled:T===`optedOut`,hint:p?J(se.length?`mention.hint`:`write.whisperHint`):m&&!pu()?ea(`email.hint`):st(`write.hint`),onSend:fe,onTyping:n=>{p||e.socket.send({op:`typing`,session:t.session,on:n})
},before:B(W,{children:[B(`div`,{class:`row`,children:[B(`fieldset`,{class:`switch`,children:[B(`legend`,{class:`unseen`,children:J(`write.to`)}),!d&&B(_g,{one:t,to:`all`,label:J(`write.toCustomer`,{name:h})}),B(_g,{one:t,to:`staff`,label:J(`write.toColleagues`),isOnly:d})]}),B(`span`,{class:`grow`}),p&&B(`span`,{class:`small-text soft cut`,children:A?J(`mention.notifies`,{names:A}):J(`write.unseen`,{name:h})})]}),!p&&B(hi,{model:t.model,channel:r,data:t.facts.value.data}),w.value&&!p&&B(`div`,{class:`row quoting`,children:[B(_a,{model:t.model,seq:Number(w.value)}),B(V,{bare:!0,small:!0,icon:i,iconLabel:ea(`quote.drop`),onClick:()=>w.value=``})]})]}),after:B(W,{children:[!p&&B(cg,{shown:v,lines:y,isOpen:g}),!p&&B(ag,{file:b}),r&&!p&&!T&&B(W,{children:[B(fi,{channel:r,text:_.value,content:ie,hasFile:b.value!==``}),B(fa,{channel:r,text:_.value,content:ie})]}),B(`div`,{class:`row tools`,children:[!T&&!u&&B(fo,{model:t.model,audience:f,guard:()=>M(ue()),low:!0}),!p&&T!==`optedOut`&&B(W,{children:[B(V,{bare:!0,small:!0,icon:ur,iconLabel:J(`responses.open`),onClick:()=>{C||(_.value+=_.value?`
/`:`/`),document.getElementById(`write`)?.focus()
}}),B(V,{bare:!0,small:!0,iconLabel:J(`choices.open`),icon:x,"aria-pressed":g.value,onClick:()=>g.value=!g.value})]}),E&&!T&&B(V,{bare:!0,small:!0,icon:di,iconLabel:ea(`template.title`),onClick:E}),B(`span`,{class:`grow small-text soft cut key-hint`,children:!d&&!ae&&!T&&J(p?`write.back`:`write.how`,{key:Y(`whisper`)})}),ae&&B(V,{bare:!0,small:!0,class:`send-and-park`,title:Y(`sendAndPark`),onClick:()=>le(`park`),children:B(`span`,{class:`cut`,children:J(`park.send`)})}),oe&&B(V,{bare:!0,small:!0,class:`send-and-park`,title:Y(`sendAndComplete`),onClick:()=>le(`conclude`),children:B(`span`,{class:`cut`,children:J(`finish.send`)})}),B(V,{type:`submit`,primary:!0,small:!0,class:`send`,disabled:T!==null,children:[p?J(`write.whisper`):st(`write.send`),` `,B(ir,{mirror:!0})]})]})]})}),r&&t.dialog.value===`template`&&B(mi,{templates:r.templates,onSend:e=>t.model.thread.post({op:`send`,...e,...M(de)}),onClose:()=>t.dialog.value=null})]})}
function _g({one:e,to:t,label:n,isOnly:r}){return B(`label`,{children:[B(`input`,{type:`radio`,name:`audience`,value:t,checked:r||e.to.value===t,onChange:()=>e.to.value=t}),t===`staff`&&B(tt,{size:`small`}),B(`span`,{class:`cut`,children:n})]})}
var e_={transfer:`transfer.go`,conclude:`finish.go`,leave:`more.leave`,close:`more.close`,pull:`assign.me`,accept:`offer.accept`,consult:`invite.go`,end_consult:`colleague.remove`,park:`park.go`,tags:`tags.title`}
,t_=(e,{frame:t})=>t.op===`consult`||t.op===`transfer`?dd(e):R(e)
;function n_(e){let t=e_[e.frame.op]
;return ga(e)??(t?J(t):e.frame.op)}
var r_=`conversation-tags`
;function i_({desk:e,one:t,onPerson:n}){let{model:i}=t
,{service:a,queue:o,phase:s,thread:c,audience:l,data:u,wasMentioned:d,isClosed:f}=t.facts.value
,p=ca(i)
;o_(t);
let m=s===`open`&&l===`all`
,h=e=>{t.to.value=`all`,t.draft(`quote`).value=String(e),document.getElementById(`write`)?.focus()
}
,{name:g}=t
,_=X(t.facts.value)
,v=_&&t.facts.value.inbox?.reply_due
,y=()=>t.dialog.value=null
,b=$.value===`all`&&!e.isActive(t.session)&&G.value.q
,x=[a&&j(a),o&&r(o)].filter((e,t,n)=>e&&n.indexOf(e)===t)
;return B(`section`,{class:`sheet`,"aria-label":J(`sheet.title`,{name:g}),children:[B(mh,{desk:e,one:t,onPerson:n}),B(`div`,{class:`about`,children:[B(ia,{channel:t.facts.value.channel}),p?.kind===`email`&&B(`bdi`,{class:`address cut`,children:pi(p.address)}),se(u)&&B(`span`,{class:`left-message`,children:J(`sheet.leftMessage`)}),B(`span`,{class:`soft cut`,children:x.join(`, `)}),B(s_,{one:t}),B(`span`,{class:`grow`}),v&&B(`span`,{class:`soft`,children:J(`sheet.replyDue`,{due:cn(v)})})]}),b&&B(cf,{one:t,q:b}),c&&B(mf,{one:t,thread:c}),t.past.value?B(hh,{one:t,past:t.past.value}):B(aa,{model:i,describe:s===`reading`?rs:om,canWrite:m,onQuote:m&&p?.capabilities?.quotes?h:void 0,Below:t.hasModel?gd:void 0,unread:t.fresh.value,pinned:t.pinned.value,children:[B(ts,{model:i}),B(ho,{model:i,explain:t_,describeWrite:n_,onEdit:(e,n)=>t.writeAgain(e,n),actions:e=>B(l_,{one:t,entry:e})}),B(mo,{model:i,explain:R})]}),B(u_,{desk:e,one:t}),s!==`open`&&B(tm,{desk:e,one:t}),(s===`open`||d&&!f)&&B(a_,{desk:e,one:t,channel:p}),s===`done`&&t.isHeld&&B(em,{one:t}),_&&t.dialog.value===`invite`&&B(fd,{one:t,onClose:y}),_&&t.dialog.value===`park`&&B(tf,{one:t,onClose:y}),t.dialog.value===`routing`&&B(af,{session:t.session,name:g,onClose:y})]})}
function a_({desk:e,one:t,channel:n}){let r=(ai(t.facts.value.channel)?.kind??`email`)===`email`
;return n===void 0&&r?B(`p`,{class:`done`,children:Q(`loading`)}):B(gg,{desk:e,one:t,name:t.name,channel:n??null})}
function o_(e){let{last:t,customer:n,inbox:r,channel:i}=e.facts.value
,a=(r||i)&&t?.by===n?t.seq:0
;E(()=>{let t=requestAnimationFrame(()=>{let t=document.querySelector(`.sheet .log [data-seq="${a}"]`)
,n=t?.closest(`.roll`)
;!t||!n||e.pinned.peek()||t.clientHeight<n.clientHeight/2||t.getBoundingClientRect().top>=n.getBoundingClientRect().top||(n.dispatchEvent(new Event(`scroll`)),t.scrollIntoView(),n.dispatchEvent(new Event(`scroll`)))
})
;return()=>cancelAnimationFrame(t)},[a])
}
function s_({one:e}){let{tags:t,unit:n,phase:r}=e.facts.value
,i=r===`open`||r===`wrap-up`
;return B(os,{id:r_,label:J(`tags.title`),addLabel:J(`tags.add`),tags:t,available:li(n),onChange:i?t=>e.request({op:`tags`,...t}):void 0})}
var c_=[410,413,422]
;function l_({one:e,entry:t}){let{state:n,tried:r,frame:i,refusal:a}=t
;return i.op===`send`?n===`refused`&&!c_.includes(a?.status??0)?B(V,{small:!0,onClick:()=>e.model.resend(t),children:J(a?.code===`already_answered`?`pending.anyway`:`pending.again`)}):n!==`sending`||r?null:B(V,{bare:!0,small:!0,onClick:()=>e.writeAgain(e.model.withdraw(t),t),children:J(`pending.back`)}):null}
function u_({desk:t,one:n}){let{closesAt:r,phase:i,here:a,customer:o,email:s,inbox:c,parked:l}=n.facts.value
,u=r?Math.max(0,(Date.parse(r)-I.value)/1e3):0
;return dt.value?i===`open`?c&&l?B(`p`,{class:`notice quiet`,children:[B(`span`,{class:`grow`,children:J(`done.parked`,{due:cn(l.due)})}),B(V,{bare:!0,small:!0,onClick:()=>void t.pull(n.session,c.assignee),children:J(`workbin.resume`)}),B(am,{desk:t,one:n})]}):ac(n.facts.value)?B(`p`,{class:`notice overdue`,children:[B(sr,{}),J(`sheet.overdue`,{name:N(n.name)})]}):r?B(`p`,{class:`notice`,children:J(`sheet.closes`,{time:e(u)})}):a.get(o)?.away?B(`p`,{class:`notice quiet`,children:[B(s?ie:tt,{}),J(s?`sheet.awayEmail`:`sheet.away`,{name:N(n.name),email:N(s?.address??``)})]}):null:null:B(`p`,{class:`notice`,role:`status`,children:[B(re,{}),B(`span`,{children:[B(`b`,{children:J(`lost.since`,{time:rr(cr.value)})}),` `,J(`lost.writeOn`)]})]})}
function d_(e){let{value:t}=e.facts
,n=X(t)&&p()&&!t.inbox
,r=(t.phase===`open`||t.phase===`wrap-up`)&&li(t.unit).length>0
,i=n?t.consults.filter(({agent:e})=>e):[]
;return[n&&{label:J(`invite.long`),icon:ni,key:`invite`,run:()=>e.dialog.value=`invite`},e.canPark&&{label:J(`park.long`),icon:er,key:`park`,run:()=>e.dialog.value=`park`},r&&{label:J(`tags.add`),icon:pr,key:`tag`,run:()=>te(`conversation-tags`)},...i.flatMap(t=>lu(e,t)).map(({label:e,run:t})=>({label:e,run:t,icon:pt}))].filter(e=>e!==!1).map(e=>({...e,group:`here`}))}
function f_(e){let t={name:``,identifiers:[]}
;return!p()||oa(s.value?.channels,t).length===0?[]:[{group:`others`,label:ea(`new.title`),icon:c,run:()=>e.newMessage.value=t}]}
var p_=[`break`,`lunch`,`after call work`,`training`]
;function m_(e){let t={break:`reason.break`,lunch:`reason.lunch`,"after call work":`reason.after`,training:`reason.training`,no_answer:`reason.noAnswer`}
;return Object.hasOwn(t,e)?J(t[e]):e}
var h_=()=>s.value?.reasons.length?s.value.reasons:p_
;function g_({desk:e,onCommands:t}){let{value:n}=e.own
,{value:r}=e.wanted
,i=n?.state===`ready`
,a=e.socket.state.value===`connected`&&!r
,o=`${(r??n?.state)===`ready`?J(`own.ready`):J(`own.notReady`)}${!i&&n?.reason&&!r?`: ${m_(n.reason)}`:``}`
;return B(`header`,{children:[B(`span`,{class:`own`,children:[B(V,{id:`ready`,small:!0,"aria-pressed":i,title:J(i?`own.rest`:`own.go`),onClick:()=>{su(),e.go(i?`not_ready`:`ready`)
},children:[B(`span`,{class:`dot ${i&&a?`on`:``}`}),B(`span`,{class:`cut`,children:a||!n?B(`b`,{children:o}):J(`own.unsure`,{state:o})})]}),B(g,{label:J(`own.menu`),icon:ue,children:[B(V,{bare:!0,onClick:()=>void e.go(`ready`),children:J(`own.ready`)}),h_().map(t=>B(V,{bare:!0,onClick:()=>void e.go(`not_ready`,t),children:[J(`own.notReady`),`: `,m_(t)]},t))]})]}),B(`span`,{class:`grow`}),f_(e).map(({label:e,run:t})=>B(V,{bare:!0,small:!0,icon:v,iconLabel:J(`list.compose`),onClick:t},e)),B(V,{bare:!0,small:!0,class:`commands`,icon:hr,onClick:t,children:[B(`span`,{class:`unseen`,children:J(`commands.title`)}),B(`kbd`,{children:Y(`commands`)})]})]})}
function __({desk:e}){let{state:t,reason:n}=e.own.value??{}
;return t!==`not_ready`||n!==`no_answer`?null:B(`div`,{class:`no-answer`,role:`alert`,children:[B(`p`,{children:J(`own.noAnswer`)}),B(V,{small:!0,disabled:e.wanted.value!==null,onClick:()=>void e.go(`ready`),children:J(`own.go`)})]})}
var e1=()=>document.getElementById(`write`)?.focus()
;function t1(e,t){return[...n1(e,t),...r1(e,t),...i1(e),...f_(e),...function(e){let t=e.lists.assigned.value.filter(({status:e})=>e===`parked`)
,n=(t,n)=>({session:r,nick:i})=>({group:`others`,label:J(t,{name:A(i,r)}),icon:n,run:()=>void e.pull(r)})
;return[...t.map(n(`workbin.resumeWhom`,er)),...td(e).map(n(`pull.takeWhom`,_n))]}(e)]}
function n1(e,t){let{value:n}=e.current
;if(!n)return[];let{phase:r,inbox:a}=n.facts.value
,o=X(n.facts.value)
;return[o&&{group:`here`,label:J(a?`assign.title`:`transfer.long`),icon:tn,key:`transfer`,run:()=>te(`transfer`)},o&&{group:`here`,label:J(`write.toColleagues`),icon:tt,key:`whisper`,run:()=>function(e){let{value:t}=e.current
;t&&(t.to.value=t.to.value===`staff`?`all`:`staff`),e1()
}(e)},(o||r===`wrap-up`)&&{group:`here`,label:J(`finish.long`),icon:h,key:`finish`,run:a1},...d_(n),o&&!!a&&{group:`here`,label:J(`finish.spam`),icon:si,run:()=>n.complete({spam:!0})},o&&!a&&{group:`here`,label:J(`more.close`),icon:i,run:()=>n.model.thread.post({op:`close`})},r===`open`&&!a&&{group:`here`,label:J(o?`more.leave`:`more.leaveCoaching`),icon:ui,run:()=>n.leave()},{group:`here`,label:J(`person.long`),icon:_r,key:`person`,run:()=>t.showPerson()},r===`done`&&{group:`here`,label:J(`done.close`),icon:i,run:()=>e.close(n.session)}].filter(e=>e!==!1)}
function r1(e,t){let[n]=e.offers.value
,r=n?A(n.nick,n.session):``
;return[n!==void 0&&{group:`self`,label:J(`offer.acceptWhom`,{name:r}),icon:h,key:`accept`,run:()=>e.accept(n)},n!==void 0&&{group:`self`,label:J(`offer.declineWhom`,{name:r}),icon:i,key:`decline`,run:()=>e.decline(n)},{group:`self`,label:J(`own.toggle`),icon:_n,key:`ready`,run:()=>function(e){e.go(e.own.value?.state===`ready`?`not_ready`:`ready`)
}(e)},...h_().map(t=>({group:`self`,label:`${J(`own.notReady`)}: ${m_(t)}`,icon:_n,run:()=>void e.go(`not_ready`,t)})),...Object.keys(au).filter(e=>e!==ou.value).map(e=>({group:`self`,label:J(`sound.${e}`),icon:en,run:()=>function(e){ou.value=e,iu.set(`loudness`,e),pl(au[e])
}(e)})),{group:`self`,label:J(`keys.title`),icon:x,key:`keys`,run:t.showKeys},{group:`self`,label:J(`own.signOut`),icon:ir,run:()=>void ft()}].filter(e=>e!==!1)}
function i1(e){let t=t=>()=>{let n=e.lists.near(t)
;n&&e.choose(n)
}
,n=e.held.value.map(t=>{let{last:n}=t.facts.value
,r=n?`, ${n.text.slice(0,60)}`:``
;return{group:`others`,label:`${t.name}${r}`,icon:nr,run:()=>e.choose(t.session)}})
;return[{group:`others`,label:J(`keys.next`),icon:ue,key:`next`,run:t(1)},{group:`others`,label:J(`keys.previous`),icon:rn,key:`previous`,run:t(-1)},...n,...e.lists.assigned.value.map(({session:t,nick:n,subject:r})=>({group:`others`,label:[A(n,t),r].filter(Boolean).join(`, `),icon:nr,run:()=>e.choose(t)})),...fu.map(e=>({group:`others`,label:Q(`view.go`,{name:Q(`view.${e}`)}),icon:x,run:()=>o(mu(e),{step:!0})}))]}
function a1(){let e=document.getElementById(mp)
;e?.contains(document.activeElement)?_p():e?.checkVisibility()?e.querySelector(`input`)?.focus():te(hp)
}
function o1({name:e,nth:t},n,r){let i={commands:r.showCommands,write:e1,part:s1}
;if(i[e])return i[e](),!0;if(e===`nth`&&t){let e=n.lists.near(t,!0)
;return e&&n.choose(e),e!==void 0}let a=t1(n,r).find(({key:t})=>t===e)
;return a?.run(),a!==void 0}
function s1(){let e=[document.querySelector(`.line.here`)?`.line.here`:`#ready`,`.roll`,`#write`,`.side button, .side input`].map(e=>document.querySelector(e)).filter(e=>e?.checkVisibility())
;e[(e.findIndex(e=>e?.closest(`aside, .roll, .composer`)?.contains(document.activeElement))+1)%e.length]?.focus()
}
function c1({desk:e}){let{value:t}=e.newMessage
;return t?B(ua,{recipient:t,onStarted:t=>e.showAssigned(t),onClose:()=>e.newMessage.value=null}):null}
function l1({desk:e}){return e.trouble.value?B(`p`,{class:`toast`,role:`alert`,children:[e.trouble.value,B(V,{bare:!0,small:!0,icon:i,iconLabel:J(`trouble.close`),onClick:()=>e.trouble.value=``})]}):null}
function u1({one:e}){let{nick:t,contact:n,data:r}=e.facts.value
,{name:i}=e
,a=Object.entries(n).filter(([e,n])=>e!==`name`||n!==t)
;return B(`section`,{class:`contact-section`,children:[B(`div`,{class:`row who`,children:[B(dn,{name:i,class:`big`}),B(`div`,{class:`grow`,children:[B(`h2`,{dir:`auto`,children:i}),B(d1,{facts:e.facts.value})]})]}),B(`dl`,{class:`facts`,children:[...a,...Object.entries(r)].map(([e,t])=>B(oo,{name:e,value:t},e))})]})}
function d1({facts:{identity:e,link:t}}){let n=e!==``||t?.verified
;return B(`p`,{class:`small-text soft row`,children:[n?B(on,{size:`small`,class:`proved`}):B(_r,{size:`small`}),B(`span`,{class:`cut`,children:e?J(`person.proved`,{identity:N(e)}):J(n?`person.verified`:`person.said`)})]})}
function f1({desk:e,one:t}){let{link:n,nick:r,unit:i,contact:a,data:o,phase:s,channel:c,invitedAs:l,isClosed:u,inbox:d}=t.facts.value
,{session:f}=t
,p=t.through!==``
,m=p||!F.value?f:``
,h=no(n?.contact_id??f,m,`${n?.seq} ${d?.assignee} ${s===`reading`}`)
,g=n?.previous
,{value:_}=h.profile.data
,v=c!==``&&!_&&!!h.profile.problem.value
,{data:y}=pn(async()=>v?to(f):null,`${f} ${v}`)
,b=y.value?.address
,x=b?[{kind:`channel`,scope:c,value:b,verified:!1}]:[]
,ee={name:_?.attributes.name??r,identifiers:_?.identifiers??x,channel:c}
;return B(ao,{contact:h,conversation:{session:f,name:t.name,unit:i,attributes:a,revision:JSON.stringify([n?.seq,h.profile.data.value?.version,o])},status:B(d1,{facts:t.facts.value}),actions:B(la,{recipient:ee,onOpen:t=>e.newMessage.value=t}),rareActions:!l&&(s!==`reading`||F.value)&&B(ra,{session:f,name:t.name,isOnChannel:c!==``,revision:u}),readOnly:!p&&!F.value,selected:t.past.value?.session,onOpen:n=>{m?t.past.value=n:e.choose(n.session)
},children:[b&&B(oo,{name:`channel`,value:pi(b)}),Object.entries(o).map(([e,t])=>B(oo,{name:e,value:t},e)),g&&B(io,{label:J(`person.previous`),children:[L(g.agent),`, `,_t(g.at)]})]})}
function p1({one:e}){let{here:t,me:n,consults:r}=e.facts.value
,i=[...t.values()].filter(({role:e})=>e!==`flow`)
;if(i.length===0)return null;let a=({role:t,nick:n})=>t===`customer`?A(n,e.session):n??``
;return B(`section`,{children:[B(`h2`,{children:J(`people.title`)}),B(`ul`,{class:`people`,children:[i.map(t=>B(`li`,{class:m1(t)?`unseen-by-customer`:``,children:[B(dn,{name:a(t),highlighted:t.party===n,...t.role===`bot`?{icon:it}:{}}),B(`span`,{class:`grow cut`,dir:`auto`,children:t.party===n?J(`people.you`):a(t)}),B(`span`,{class:`small-text soft`,children:h1(t,e)}),X(e.facts.value)&&r.filter(({agent:e})=>e===t.agent).map(t=>B(uu,{one:e,consult:t},t.consult))]},t.party)),r.filter(({agent:e})=>!e).map(t=>B(du,{one:e,consult:t},`invitation ${t.consult}`))]})]})}
var m1=({audience:e=`all`})=>e!==`all`
;function h1(e,t){if(e.away)return J(`people.away`);if(t.model.typists.value.has(e.party))return J(`people.writes`);let n=t.facts.value.consults.find(({agent:t})=>t===e.agent)
;return n?J(`people.${n.mode}`):e.audience===`supervisors`?J(`people.watches`):m1(e)?J(`people.coaches`):e.role===`customer`?J(`people.customer`):e.party===t.facts.value.me?J(`people.youAnswer`):J(e.role===`bot`?`people.bot`:`people.answers`)}
function g1({desk:e,one:t,isOpen:n,onClose:r}){let{phase:a,isClosed:o,service:s}=t.facts.value
;return B(`aside`,{tabIndex:0,class:`side ${n?`open`:``}`,"aria-label":J(`person.title`),children:[B(V,{bare:!0,small:!0,class:`fold`,icon:i,iconLabel:J(`person.close`),onClick:r}),p()&&a!==`taking`&&s?B(f1,{desk:e,one:t}):B(W,{children:[B(u1,{one:t}),!p()&&B(df,{one:t},t.session)]}),a===`open`&&O(s)?.assist&&B(pd,{one:t}),!o&&B(p1,{one:t}),(!e.isActive(t.session)||$.value===`all`)&&!e.only&&B(lf,{one:t})]})}
var _1=()=>new URLSearchParams(location.hash.slice(1)).get(`session`)?.trim().toLowerCase()||null
,e0=P(_1())
;addEventListener(`hashchange`,()=>e0.value=_1());
function t0({desk:e,session:t}){E(()=>ut(()=>e.socket.lastReceivedAt),[e]);
let n=k(!1)
,{value:r}=e.current
,i=e.offers.value.find(e=>e.session===t)
;return B(`div`,{class:`staff desk embedded`,children:[B(`main`,{children:[r&&!i?B(`div`,{class:`panel`,"data-phase":r.facts.value.phase,"data-session":t,children:[B(i_,{desk:e,one:r,onPerson:()=>n.value=!n.value}),B(g1,{desk:e,one:r,isOpen:n.value,onClose:()=>n.value=!1})]}):B(`section`,{class:`sheet wide`,"aria-label":J(`empty.title`),children:B(`div`,{class:`empty`,children:i?B(`ul`,{"aria-label":J(`offer.title`),children:B(nc,{offer:i,rings:!0,onAccept:()=>e.accept(i),onDecline:()=>e.decline(i)})}):B(`p`,{role:`status`,children:J(`embedded.notYours`)})})}),B(l1,{desk:e})]}),B(c1,{desk:e}),B(`footer`,{class:`status ${dt.value?``:`lost`}`,children:[B(`h1`,{class:`unseen`,children:`Holdfast`}),B(`span`,{class:`grow`}),B(lt,{state:e.socket.state.value})]})]})}
var n0=50
,r0=20
;async function i0(e,t){let n={entries:[],cursor:``,partial:!1}
;for(let r=0
,i=0
;r<t&&i<t*r0;i+=1){let t=await K(`GET /v1/inbox`,{query:{...e,cursor:n.cursor,limit:n0}}).catch(e=>{if(!(e instanceof dr&&e.details.field===`view`))throw e})
;if(!t||(n.entries.push(...t.entries),n.partial||=t.partial,n.cursor=t.cursor??``,!n.cursor))break;t.entries.length>0&&(r+=1)
}return n}
var a0=class extends gr{constructor(e,t=1){let n=t
;super(()=>Promise.all(e.map(e=>i0(e,n)))),this.entries=C(()=>this.data.value?.flatMap(({entries:e})=>e)??[]),this.showMore=()=>{n+=1,this.load()
}
}
}
,o0=[`waiting`,`answered`,`filing`,`finished`]
;function s0({phase:e,since:t}){return e===`done`?`finished`:e===`wrap-up`?`filing`:t||e===`taking`?`waiting`:`answered`}
var c0={waiting:(e,t)=>l0(e.since??`~`,t.since??`~`),answered:(e,t)=>l0(t.last?.at??``,e.last?.at??``),filing:(e,t)=>l0(e.last?.at??``,t.last?.at??``),finished:(e,t)=>l0(t.doneAt,e.doneAt)}
,l0=(e,t)=>e<t?-1:+(e>t)
;function u0(e){let t=t=>e.filter(({facts:e})=>s0(e)===t).sort((e,n)=>c0[t](e.facts,n.facts)).map(({session:e})=>e)
;return{waiting:t(`waiting`),answered:t(`answered`),filing:t(`filing`),finished:t(`finished`)}}
function d0(e){let t
;return C(()=>{let n=e()
;return t=t&&o0.every(e=>String(n[e])===String(t?.[e]))&&t?t:n})}
function f0(e,t){let n=new Set(o0.flatMap(e=>t[e]))
,r=new Set(o0.flatMap(t=>e[t]))
,i=i=>[...e[i].filter(e=>n.has(e)),...t[i].filter(e=>!r.has(e))]
;return{waiting:i(`waiting`),answered:i(`answered`),filing:i(`filing`),finished:i(`finished`)}}
var p0=5e3
,m0=6e4
,h0=[`pointermove`,`pointerdown`,`keydown`,`focus`]
,g0=Date.now()
;for(let e
 of h0)addEventListener(e,()=>g0=Date.now());
var _0=()=>!document.hidden&&Date.now()-g0<m0
;function ev(e,t){g0=Date.now();
let n=!1
,r=()=>{(n=!_0())||e()
}
,i=()=>{n&&r()
}
,a=setInterval(r,t)
;for(let e
 of h0)addEventListener(e,i);
return()=>{clearInterval(a);
for(let e
 of h0)removeEventListener(e,i)
}}
function tv({desk:e,one:t,brief:n}){let{last:r,since:i,phase:a,customer:o,invitedAs:s,channel:c}=t.facts.value
,{value:l}=t.unread
,{name:u}=t
,d=t.model.typists.value.has(o)
,f=r?.by===t.facts.value.customer
,p=q(()=>r?f?ls(r):lo(r.text):``,[r,f])
,m=e.chosen.value===t.session||a===`done`?``:t.unsent
,h=m||(d?J(`line.writes`):a===`taking`?J(`line.taking`):p)
,g=B(`span`,{class:`last cut ${d?`writes`:``}`,dir:`auto`,children:[m&&B(`b`,{class:`draft`,children:[J(`line.draft`),` `]}),h]})
,_=ac(t.facts.value)
;return B(lp,{desk:e,session:t.session,name:u,channel:c,class:`${n?`brief`:``} ${l?`unread`:``}`,wait:i&&!n?{since:i,isOverdue:_}:null,time:r&&cn(r.at),badges:B(W,{children:[l>0&&B(`span`,{class:`count`,children:[l,B(`span`,{class:`unseen`,children:[` `,J(`line.unread`,{count:l})]})]}),B(ia,{channel:c,bare:!0}),_&&B(`span`,{class:`overdue`,children:J(`line.overdue`)}),s&&B(`span`,{class:`invited ${s}`,children:J(`invite.${s}`)}),n&&g]}),children:!n&&g})}
var nv=z(async()=>(await m(async()=>{let{default:e}=await import(`./review-Review.js`)
;return{default:e}},__vite__mapDeps([27,1,2,28]),import.meta.url)).default)
,rv=8e3
,iv=50
;function av(e,{agent:t=``,queue:n=``}){return{mine:[{view:e,agent:t}],team:[{view:`waiting`,queue:n},{view:`unattended`,queue:n}],open:[{view:e,agent:t,queue:n}],snoozed:[{view:`parked`,agent:t}],follow_up:[{view:e}]}[e]}
function ov(e,t,n){let r=av(t,G.value)
,i=q(()=>n?e.lists.mine:new a0(r),[JSON.stringify(r)])
,a=hn(()=>nd(e)[t]).value
,o=()=>n||e.bulk.selected.peek().length>0||void i.load()
;return E(()=>(i.load(),n?void 0:()=>i.cancel()),[i,n||e.lists.revision.value]),E(()=>{let e=t===`follow_up`||!a||i.entries.peek().length===0
;i.data.peek()&&(_0()||e&&!document.hidden)&&o()
},[a]),E(()=>ev(o,p0),[i]),i}
function sv({session:e,name:t,facts:n}){let{service:r,queue:i,channel:a,assigned:o,tags:s,overdue:c,phase:l}=n.peek()
,u=l===`done`?`closed`:l===`wrap-up`?`wrap_up`:`active`
;return{...hf,session:e,nick:t,service:r,queue:i,status:u,channel:a||null,agent:o||null,tags:[...s],overdue:!!c}}
function cv({desk:e,view:t}){let{value:n}=G
,r=t===`mine`&&(n.agent??e.agent)===e.agent
,i=ov(e,t,r)
,a=function(e){let t=S(void 0)
,{value:n}=e.lists.assigned
;return t.current=[...n,t.current].find(t=>t?.mentioned&&t.session===e.chosen.value),t.current?[t.current,...n]:n}(e)
,o=k(iv)
,{order:s,onPointer:c,onRest:l}=dv(e)
,u=e=>ip(e,n)
,d=t===`open`&&F.value?e.board.value:null
,f=d?tp(d).filter(u):[]
,p=sp(function(e,t){let n=S(t)
,r=[...t]
;return n.current.forEach((t,n)=>{e.bulk.selected.value.includes(t.session)&&!e.isActive(t.session)&&!r.some(({session:e})=>e===t.session)&&r.splice(n,0,t)
}),n.current=r,r}(e,[...f.slice(0,o.value),...r?a:i.entries.value]).filter(u),r)
,m=p.flatMap(([,e])=>e)
,h=t=>s[t].flatMap(t=>e.conversations.value.get(t)??[]).filter(e=>u(sv(e))&&!m.some(({session:t})=>t===e.session))
,g=r?[`waiting`,`answered`,`filing`]:[`waiting`]
,_=r?[`finished`]:[]
,v=[...g.flatMap(h).map(sv),...m,..._.flatMap(h).map(sv)]
;ct(()=>{e.lists.listed.value=v
});
let y=t=>B(lv,{class:t,title:J(`list.${t}`),children:h(t).map(n=>B(tv,{desk:e,one:n,brief:t!==`waiting`},n.session))},t)
,b=f.length>o.value||i.data.value?.some(({cursor:e})=>e)
;return B(`div`,{class:`scroll`,onPointerMove:c,onPointerLeave:l,onFocusIn:c,onFocusOut:l,children:[g.map(y),p.map(([t,n])=>B(lv,{class:`entries`,title:Q(`group.${t}`),children:n.map(t=>B(pp,{desk:e,entry:t},t.session))},t)),b&&B(V,{bare:!0,small:!0,class:`more`,onClick:()=>{o.value+=iv,i.showMore()
},children:Q(`more`)}),_.map(y),B(uv,{listing:i,view:t,isEmpty:v.length===0&&!b,omitted:d?d.more.waiting+d.more.open:0}),t===`follow_up`&&B(nv,{})]})}
function lv({title:e,class:t,children:n}){return n.length===0?null:B(`section`,{class:t,"aria-label":e,children:[B(`h2`,{children:[B(`b`,{children:e}),` `,n.length]}),B(`ul`,{children:n})]})}
function uv({listing:e,view:t,isEmpty:n,omitted:r}){let[i,a]=[e.data.value,e.problem.value]
;if(a)return B(tr,{text:y()?or(a):``});let o=[...rp,`text`].some(e=>G.value[e])
,s=[n&&Q(i?o?`empty.filtered`:`empty.${t}`:`loading`),i?.some(({partial:e})=>e)&&Q(`partial`),r>0&&Q(`omitted`,{count:r})]
;return B(`p`,{class:`remarks`,"aria-live":`polite`,children:s.filter(Boolean).join(` `)})}
function dv(e){let t=k(!1)
,n=S(e.order.peek())
,r=S(void 0)
,{value:i}=e.order
;n.current=t.value?f0(n.current,i):i;
let a=()=>{clearTimeout(r.current),t.value=!1
}
;return E(()=>a,[]),{order:n.current,onPointer:()=>{clearTimeout(r.current),r.current=setTimeout(a,rv),t.value=!0
},onRest:a}}
var fv=[`late`,`overdue`,`waiting`,`active`,`wrap_up`,`open`]
;function pv(){let{queues:e=[],services:t=[],channels:n=[],agents:i=[],units:a=[]}=s.value??{}
,o=$.value!==`mine`||F.value
;return{state:fv.map(e=>({value:e,label:Q(`status.${e}`,{time:w(sn.value)})})),queue:e.map(({queue:e})=>({value:e,label:r(e)})),service:t.map(({service:e})=>({value:e,label:j(e)})),channel:[{value:`web`,label:Q(`filter.web`)},...n.map(({channel:e})=>({value:e,label:rt(e)}))],agent:o?i.map(e=>({value:e.agent,label:gt(e)})):[],unit:a.map(({unit:e,title:t})=>({value:e,label:t||e}))}}
function mv(){let[e,t]=[G.value,pv()]
,n=e.text??``
,r=()=>o({...mu(`all`),q:n.trim()},{step:!0})
;return B(W,{children:[B(`div`,{class:`find`,role:`search`,children:[B(hr,{}),B(`input`,{type:`search`,dir:`auto`,"aria-label":Q(`search`),placeholder:Q(`search`),value:n,onInput:({currentTarget:e})=>o({text:e.value}),onKeyDown:e=>e.key===`Enter`&&!e.isComposing&&r()}),B(g,{label:Q(`filter`),icon:fn,class:`bare`,form:!0,lazy:!0,children:B(`form`,{children:rp.filter(e=>t[e].length>1).map(n=>n===`agent`&&u.value?B(ci,{label:Q(`filter.agent`),choices:t.agent,chosen:L(e[n]??``),onChange:e=>o({agent:e})},n):B(mt,{label:Q(`filter.${n}`),emptyLabel:Q(`filter.any`),choices:t[n],value:e[n]??``,onChange:({currentTarget:e})=>o({[n]:e.value})},n))})})]}),B(`div`,{class:`chips`,children:[rp.filter(t=>e[t]).map(n=>{let r=t[n].find(({value:t})=>t===e[n])?.label??(n===`agent`?L:String)(e[n]??``)
;return B(`button`,{type:`button`,class:`chip`,"aria-label":Q(`filter.remove`,{label:r}),onClick:()=>o({[n]:``}),children:[r,B(i,{size:`small`})]},n)}),n!==``&&B(V,{small:!0,icon:hr,onClick:r,children:Q(`search.all`)})]})]})}
function hv({desk:e,onCommands:t}){let n=$.value===`contacts`?`mine`:$.value
;ct(()=>e.bulk.clear(),[n]);
let{value:r}=e.offers
;return B(`aside`,{class:`lines`,"aria-label":J(`list.title`),children:[B(`h1`,{class:`unseen`,children:J(`list.title`)}),B(g_,{desk:e,onCommands:t}),B(`p`,{class:`unseen`,role:`alert`,children:r[0]&&tc(r[0],`notify.offer`)}),B(gv,{desk:e}),B(rd,{desk:e}),B(__,{desk:e}),B(_v,{desk:e}),B(`ul`,{class:`offers`,"aria-label":J(`offer.title`),children:r.map((t,n)=>B(nc,{offer:t,rings:n===0,onAccept:()=>e.accept(t),onDecline:()=>e.decline(t)},t.reservation))}),n===`all`?B(of,{desk:e}):B(W,{children:[B(mv,{}),B(cv,{desk:e,view:n},n)]}),B(nf,{desk:e})]})}
function gv({desk:e}){let t=[...e.held.value.filter(({facts:e})=>ac(e.value)).map(({name:e})=>J(`sheet.overdue`,{name:N(e)})),...e.lists.unread.value.map(({nick:e,session:t})=>J(`notify.reply`,{name:N(A(e,t))}))]
;return B(`p`,{class:`unseen`,"aria-live":`assertive`,children:t.join(` `)})}
function _v({desk:e}){let t=({model:e})=>e.outbox.value.some(({state:e,frame:t})=>e===`refused`&&t.kind!==`read`)||e.files?.uploads.value.some(({error:e})=>e)
,n=[...e.conversations.value.values()].filter(n=>!n.isHeld&&n!==e.current.value&&t(n))
;return B(`div`,{class:`rejected`,"aria-live":`assertive`,children:n.map(({session:t,name:n})=>B(V,{small:!0,icon:sr,onClick:()=>e.choose(t),children:B(`span`,{class:`cut`,children:J(`list.rejected`,{name:N(n)})})},t))})}
var ey=2
,ty=({frame:e})=>e.op===`send`||e.op===`note`
;function ny({desk:t}){let{value:n}=t.own
,i=n?.load??n?.busy??0
,a=n?.work?.map(({work:e,weight:t})=>`${N(e)} (${t})`).join(`, `)
,o=[...t.conversations.value.values()].reduce((e,{model:t})=>e+t.outbox.value.filter(ty).length,0)
,s=[...t.board.value?.queues??[]].sort((e,t)=>t.waiting-e.waiting).slice(0,ey)
;return B(W,{children:[n&&B(`span`,{children:[B(`b`,{children:i}),` `,J(i===n.busy?`status.room`:`status.load`,{capacity:n.capacity??0})]}),a&&B(`span`,{class:`cut`,children:J(`status.external`,{names:a})}),s.map(({queue:t,waiting:n,longest_since:i})=>B(`span`,{children:[r(t),`:`,` `,n?J(`status.line`,{count:n,time:i?e(he(i)):``}):J(`status.nobody`)]},t)),!dt.value&&B(W,{children:[o>0&&B(`span`,{children:J(`status.unsent`,{count:o})}),B(`button`,{type:`button`,class:`keys`,onClick:()=>t.socket.probe(),children:J(`status.try`)})]}),ll.value&&ou.value!==`off`&&B(`span`,{class:`mute`,children:J(`status.mute`)})]})}
function ry({desk:e}){let t=e.own.value?.state===`ready`
,n=e.lists.listed.value.length>0||Object.values(nd(e)).some(Boolean)
,r=e.board.value?.queues.reduce((e,{waiting:t})=>e+t,0)
,[i]=e.offers.value
;return i?B(`section`,{class:`sheet wide`,"aria-label":J(`empty.title`),children:B(`div`,{class:`empty`,children:[B(ay,{}),B(`h2`,{children:tc(i,`title.offer`)}),B(`p`,{children:J(`empty.offer`,{key:Y(`accept`)})})]})}):B(`section`,{class:`sheet wide`,"aria-label":J(`empty.title`),children:B(`div`,{class:`empty`,children:[B(ay,{}),B(`h2`,{children:r?J(`empty.queued`,{count:r}):J(n||r===void 0?`empty.some`:`empty.nobody`)}),B(`p`,{children:J(t?`empty.ready`:`empty.notReady`)}),!t&&e.own.value&&B(V,{primary:!0,onClick:()=>{su(),e.go(`ready`)
},children:J(`own.go`)})]})})}
function iy({desk:e,session:t}){let{value:n}=e.visits.reading
,r=n?.problem.value
,i=e.lists.entryOf(t)
,a=i?.readable===!1
,o=r?.code===`session_erased`?`erased`:`gone`
,s=i?A(i.nick,t):Q(`conversation`)
;return B(`section`,{class:`sheet wide`,"aria-label":s,children:[B(`header`,{children:[B(ph,{desk:e}),B(`h2`,{class:`cut`,dir:`auto`,children:s})]}),B(`div`,{class:`empty`,children:[B(`p`,{role:`status`,children:Q(a?`unreadable`:r||!n?o:`loading`)}),a&&B(V,{primary:!0,disabled:e.pulling.value.has(t),onClick:()=>void e.pull(t),children:Q(`take`)})]})]})}
var ay=()=>B(`svg`,{class:`kelp`,viewBox:`0 0 320 190`,width:`320`,height:`190`,"aria-hidden":`true`,children:[B(`path`,{class:`sea`,d:`M20 20c20 0 20 5 40 5s20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5`}),B(`path`,{class:`leaf`,d:`M159 121Q154 110 142 105Q148 117 159 121zM161 109Q172 109 182 98Q168 99 161 109zM163 96Q158 85 145 79Q151 92 163 96zM165 82Q177 81 186 70Q172 72 165 82zM165 67Q159 57 146 53Q154 65 165 67zM164 51Q175 48 182 35Q169 40 164 51zM161 33Q163 22 155 11Q154 25 161 33zM135 127Q126 122 116 127Q126 132 135 127zM125 111Q133 105 134 93Q125 100 125 111zM118 93Q111 85 99 85Q107 94 118 93zM115 73Q126 72 131 61Q120 64 115 73zM117 53Q124 45 121 34Q114 43 117 53zM186 128Q188 119 180 110Q178 122 186 128zM194 114Q204 117 214 109Q202 107 194 114zM199 97Q196 87 185 82Q189 94 199 97zM201 79Q211 78 216 67Q205 70 201 79zM198 60Q202 51 195 42Q192 53 198 60z`}),B(`path`,{class:`rock`,d:`M108 186c-3-15 18-26 50-26 34 0 57 10 54 26z`}),B(`path`,{class:`stem`,d:`M160 150C150 118 176 86 160 30M160 150C128 128 108 92 118 50M160 150C196 130 206 96 198 58`}),B(`path`,{class:`stem`,d:`M160 150C156 160 136 156 126 172M160 150C160 162 148 162 145 178M160 150C164 160 184 156 194 172M160 150C160 162 172 162 175 178M160 150C161 162 159 168 160 180`})]})
,oy=5e3
,sy=P(!1)
,cy=C(()=>!u.value||sy.value||$.value===`open`||$.value===`all`)
,ly=!1
;function uy(e){ly=e.send({op:`follow`,what:`board`})
}
var dy=e=>cy.subscribe(()=>fy(e))
;function fy(e){ly||e.state.peek()!==`connected`||e.send({op:`follow`,what:`board`,parts:cy.peek()?[`queues`,`waiting`,`open`]:[`queues`]})
}
var py
;async function my(){let{services:e,revision:t}=s.peek()??{}
;if(!e?.some(gn)||t&&t===py)return;let n=await K(`GET /v1/workbins`,{query:u.peek()?{agents:`none`}:{}}).catch(()=>null)
;n&&([et.value,py]=[n.workbins,t])
}
async function hy({socket:e,lists:t,board:n}){ly=!1;
let r=u.peek()&&n.peek()!==null
;r&&(fy(e),await nn(Math.random()*oy),e.state.peek()!==`connected`)||(await M(),r||fy(e),await my(),t.refresh(r?[0]:void 0))
}
function gy(e,t){let n=new Set([...s.peek()?.queues??[],...e.peek()?.queues??[]].map(({queue:e})=>e))
;t.queues.some(({queue:e})=>!n.has(e))&&M(),e.value=t
}
var _y=({session:e},t)=>({path:{session:e},body:{id:mr(),...t}})
,e2=async e=>(await U(`POST /v1/sessions/{session}/pull`,_y(e,e.agent?{from:e.agent}:{})),Q(`done.taken`))
;async function t2({session:e,status:t,agent:n,readable:r}){if(!r||t===`follow_up`)return;let i=await K(`GET /v1/inbox/{session}`,{path:{session:e}})
;if((i.status===`active`||i.inbox&&i.agent)&&i.agent!==n)throw new n2(Q(`failed.taken`,{name:N(L(i.agent??``))}));if(t===`parked`&&(i.status===`waiting`||i.status===`open`))throw new n2(Q(`failed.woken`))}
var n2=class extends Error{}
;async function r2(e,n,r){let i=r?{due:new Date(t.now()+r).toISOString()}:null
,a=e.status===`parked`?await u2(e):i
;if(!a)return!1;try{return await U(`POST /v1/sessions/{session}/park`,_y(e,{...a,workbin:`agent:${n}`})),!0}catch(e){if(e instanceof dr&&e.code===`not_async`)return!1;throw e}}
var i2=({target:e,label:t},n)=>async r=>{let i=N(t)
;return await t2(r),`agent`in e&&!r.inbox&&await r2(r,e.agent,n)?Q(`done.moved`,{name:i}):(await U(`POST /v1/sessions/{session}/transfer`,_y(r,e)),Q(`agent`in e?r.inbox?`done.assigned`:`done.offered`:`done.transferred`,{name:i}))}
,a2=e=>async t=>(await U(`POST /v1/sessions/{session}/tags`,_y(t,{add:[e]})),Q(`done.tagged`,{name:ne(e)}))
,o2=e=>async t=>t.status===`follow_up`?(await U(`POST /v1/follow-ups/{session}/dismiss`,{path:{session:t.session}}),Q(`done.dismissed`)):(await t2(t),await U(`POST /v1/sessions/{session}/conclude`,_y(t,e?{disposition:e}:{})),Q((await l2(t).catch(()=>null))?.state===`online`?`done.left`:`done.closed`))
,s2=async e=>e.status===`follow_up`?o2(``)(e):(await t2(e),await U(`POST /v1/sessions/{session}/conclude`,_y(e,{spam:!0})),Q(`done.spam`))
,c2=e=>async({session:t})=>e(await K(`GET /v1/inbox/{session}`,{path:{session:t}}))
,l2=({session:e})=>K(`GET /v1/sessions/{session}`,{path:{session:e}})
;async function u2(e){let{seq:n}=await l2(e)
,{parked:r}=await K(`GET /v1/records/{session}`,{path:{session:e.session}})
;return r&&Date.parse(r.due)>t.now()?{after:n,due:r.due,on_due:r.on_due}:null}
function d2(e){let{code:t}=e
;return t===`not_assigned`||t===`not_in_session`?Q(`failed.notYours`):t===`session_closed`||t===`session_stopped`?Q(`failed.ended`):t===`no_target`?Q(`failed.target`):R(e)}
var f2=class{constructor(){this.selected=P([]),this.results=P([]),this.total=P(0)
}
get isRunning(){return this.results.value.length<this.total.value}
clear(){this.selected.value=[],this.isRunning||(this.total.value=0)
}
select(e,t){let n=this.selected.value.filter(t=>!e.includes(t))
;this.selected.value=t?[...n,...e]:n
}
async run(e,t){this.results.value=[],this.total.value=e.length;
for(let n
 of e){let e=await t(n).then(e=>({entry:n,isDone:!0,text:e}),e=>({entry:n,isDone:!1,text:e instanceof n2?e.message:or(e,d2)}))
;this.results.value=[...this.results.value,e],e.isDone&&this.select([n.session],!1)
}}
}
,p2=[`inbox_changed`,`closed`,`parked`,`tags_changed`,`transferred`]
,m2=class{constructor(e,n,r){this.to=P(`all`),this.fresh=P(void 0),this.past=P(null),this.dialog=P(null),this.pinned=P(0),this.reportedSeen=0,this.seen=P(0),this.next=ic,this.session=e,this.store=n.store,this.agent=n.agent,this.source=P(r);
let i=t.now()
,a=t=>{r!==`record`&&Date.parse(t.at)>=i&&(p2.includes(t.type)&&n.lists?.refresh(),this.next.phase===`open`||this.next.phase===`wrap-up`)&&(this.source.value=`own`),t.type===`closed`&&t.why===`asked`&&t.by===void 0&&n.rechecks?.soon(e);
let a=t.type===`message_redacted`&&t.field?this.model.eventList:[t]
;this.next=a.reduce((e,t)=>cc(e,t,n.agent),this.next)
}
;this.model=r===`record`?go(e,{onEvent:a}):n.socket.open(e,{serverStarts:r===`assigned`,onEvent:a});
let o=C(()=>this.model.events.value.length?this.next:ic)
;this.facts=C(()=>r===`record`?{...o.value,phase:`reading`,isClosed:!0}:sc(o.value,this.source.value===`visit`)),D(()=>{if(this.facts.value.phase===`done`)for(let e
 of[`finish`,`result`,`park`])this.draft(e).value=``
}),this.unread=C(()=>this.news().length)
}
get name(){let{nick:e,contact:t}=this.facts.value
;return A(fe(e)||t.name,this.session)}
get isHeld(){let{inbox:e,phase:t}=this.facts.value
;return!e&&t!==`reading`}
get through(){let{value:e}=this.facts
;return oc(e)&&(!e.inbox||e.inbox.assignee===this.agent)?this.session:``}
get hasPendingWrites(){return this.model.outbox.value.some(({frame:e})=>e.kind!==`read`)||!!this.model.files?.uploads.value.length}
draft(e){return ge(this.store,`session.${this.session}.draft.${e}`)}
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
get hasModel(){return O(this.facts.value.service)?.assist_model===!0}
get canPark(){let{value:e}=this.facts
,t=O(e.service)
;return X(e)&&!!(e.inbox||t?.async||t?.leave_message&&e.data[`system.deferred`])}
park(e={}){this.request({op:`park`,after:this.lastShown,...e})
}
complete({after:e=this.lastShown,...t}={}){this.request({op:`conclude`,...this.facts.peek().inbox&&{after:e},...t})
}
afterSending(e,t,n){let r=this.model.thread.outbox.find(({frame:t})=>t.id===e)
,i=D(()=>{this.model.outbox.value;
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
;return!(e?.unread&&e.assignee===this.agent&&!n||t)||r<=this.reportedSeen?!1:(await K(`POST /v1/sessions/{session}/seen`,{path:{session:this.session},body:{id:mr(),after:r}}),this.reportedSeen=r,!0)}
open(){this.fresh.value=this.news().at(-1)
}
news(){let{customer:e,read:t,consults:n}=this.facts.value
,r=Math.max(t,this.seen.value)
,{value:i}=this.model.events
,a=[]
;for(let t=i.length-1
;t>=0;--t){let o=i[t]
;if(!o||o.seq<=r)break;let s=n.some(({consult:e})=>e<o.seq)&&o.audience===`staff`
;(o.type===`attachment_pending`||ss(o)!==null&&!(`attachment`in o))&&(o.by===e||s&&!this.model.isMine(o.by))&&a.push(o.seq)
}return a}
}
,h2=[200,1500]
,g2=3e4
,_2=4
,e4=class{constructor(e){this.mine=new a0([{view:`mine`}],_2),this.assigned=C(()=>this.mine.entries.value.filter(e=>!this.desk.isActive(e.session)&&(e.mentioned||!gf(e)))),this.unread=C(()=>this.assigned.value.filter(e=>_f(e,this.desk.agent))),this.listed=P([]),this.revision=P(0),this.refreshes=[],this.chosenRow=0,this.desk=e
}
start(){let e=ev(()=>void this.mine.load(),g2)
,t=this.desk.chosen.subscribe(e=>{let t=this.listed.peek().findIndex(({session:t})=>t===e)
;this.chosenRow=Math.max(0,t)
})
;return()=>{e(),t();
for(let e
 of this.refreshes)clearTimeout(e);
this.mine.cancel()
}}
refresh(e=h2){if(this.desk.only)return;for(let e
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
,t4=2e3
,n4=class{constructor(){this.all=P([]),this.told=new Set
}
add(e){this.told.add(e.reservation);
let n=this.all.value.find(({reservation:t})=>t===e.reservation)
,r=[...this.without(e.reservation),{...e,heard:n?.heard??t.now()}]
;this.all.value=r.sort((e,t)=>Date.parse(e.deadline)-Date.parse(t.deadline)),setTimeout(()=>this.end(e.reservation),Date.parse(e.deadline)-t.now()+t4)
}
end(e){this.all.value.some(t=>t.reservation===e)&&(this.all.value=this.without(e))
}
proveAgain(){this.told=new Set,setTimeout(()=>{this.all.value=this.all.value.filter(({reservation:e})=>this.told.has(e))
},t4)
}
without(e){return this.all.value.filter(t=>t.reservation!==e)}
}
,r4=300
;function i4(e){return D(()=>{let{value:t}=e.current
;if(!t||!rl.value||e.socket.state.value!==`connected`)return;t.model.events.value;
let n=setTimeout(async()=>{t.look(),await t.markSeen().catch(()=>!1)&&e.lists.refresh()
},r4)
;return()=>clearTimeout(n)})}
var a4=500
,o4=20
,s4=6e4
,c4=6e5
,l4=5e3
;async function u4(e){let t={session:e.session}
;try{for(let n=0
,r=0
;n<o4;n+=1){let{events:n,more:i,next:a}=await K(`GET /v1/sessions/{session}/events`,{path:t,query:{from:r,limit:a4,wait:0}})
;if(e instanceof _e&&e.showStored(n.filter(e=>`masked`in e)),!i)break;r=a
}return!1}catch(e){return e instanceof dr&&e.code===`session_erased`}}
var d4=class{constructor(e){this.allAt=Date.now(),this.desk=e
}
start(){return ev(()=>this.allFinished(),c4)}
async now(e){let t=this.desk.conversations.peek().get(e)
;t&&t.source.peek()!==`record`&&!oc(t.facts.peek())&&await u4(t.model)&&this.desk.closeErased(e)
}
soon(e){setTimeout(()=>void this.now(e),l4)
}
allFinished(){if(!(Date.now()-this.allAt<s4)){this.allAt=Date.now();
for(let e
 of this.desk.order.peek().finished)this.now(e)
}}
}
,f4=6048e5
,p4=3e4
;function m4(e,t){setTimeout(()=>{let n=e.get(`seen`)??{}
,r=Date.now()
;for(let e
 of t())n[e]=r;
for(let t
 of e.keys(`session.`)){let i=t.split(`.`)[1]??``
;n[i]??=r,r-n[i]>f4&&e.remove(t)
}let i=new Set(e.keys(`session.`).map(e=>e.split(`.`)[1]))
;e.set(`seen`,Object.fromEntries(Object.entries(n).filter(([e])=>i.has(e))))
},p4)
}
var h4=3e3
,g4=class{constructor(e){this.reading=P(null),this.released=new Set,this.idle=new Set,this.desk=e
}
start(){let{desk:e}=this
;for(let t
 of e.store.keys(`session.`)){let[,n,r]=t.split(`.`)
;n&&r===`out`&&e.open(n,`visit`)
}let t=setInterval(()=>this.releaseIdle(),h4)
,n=e.chosen.subscribe(()=>this.load())
;return()=>{clearInterval(t),n(),this.reading.peek()?.cancel()
}}
load(){let{desk:e}=this
,t=e.chosen.peek()??``
,n=e.conversations.peek().get(t)?.source.peek()
,r=t&&(n?n===`record`:e.lists.entryOf(t)?.readable!==!1)
;this.reading.peek()?.cancel(),this.reading.value=r?new gr(()=>this.read(t)):null,this.reading.peek()?.load()
}
async read(e){let{desk:t}=this
,n=await K(`GET /v1/inbox/{session}`,{path:{session:e}}).catch(e=>{if(e instanceof dr&&e.retryable)throw e})
;t.chosen.peek()!==e||t.only&&!n?.inbox||(n&&n.status!==`closed`&&n.status!==`follow_up`?t.open(e,`visit`):this.showRecord(e,await ns(e)))
}
showRecord(e,t){let{model:n,source:r}=this.desk.open(e,`record`)
;if(r.peek()===`record`){n.thread.seq>0&&n instanceof _e&&n.showStored(t);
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
,_4=10
,e3=3e3
,t3=class{constructor(e,t=null){this.conversations=P(new Map),this.own=P(null),this.wanted=P(null),this.board=P(null),this.trouble=P(``),this.chosen=C(()=>this.only??G.value.open?.toLowerCase()??null),this.current=C(()=>$.value===`contacts`?null:this.conversations.value.get(this.chosen.value??``)??null),this.held=C(()=>[...this.conversations.value.values()].filter(({isHeld:e})=>e)),this.offered=new n4,this.offers=this.offered.all,this.lists=new e4(this),this.bulk=new f2,this.visits=new g4(this),this.newMessage=P(null),this.pulling=P(new Set),this.since=Date.now(),this.rechecks=new d4(this),this.ends=[],this.chosenFrom=!1,this.only=t,this.agent=e.agent,this.store=new ar(`localStorage`,`holdfast.desk.${e.agent}.`),this.tab=new ar(`sessionStorage`,`holdfast.desk.${e.agent}.`),this.socket=new ae(e,{store:this.store,onFrame:e=>this.receive(e),onConnect:()=>this.onConnect()}),this.order=d0(()=>u0(this.held.value.map(({session:e,facts:t})=>({session:e,facts:t.value}))));
for(let e
 of this.tab.get(`finished`)??[])this.open(e,`own`);
this.ends.push(D(()=>this.keepFinished(this.order.value.finished)),i4(this),rl.subscribe(e=>void(e&&this.rechecks.allFinished())),D(()=>{rl.value&&me(()=>this.current.value?.unread.value&&this.current.value.open())
}))
}
start(){this.ends.push(this.visits.start(),this.rechecks.start(),dy(this.socket)),this.socket.start(),this.only||this.ends.push(this.lists.start()),this.ends.push(this.chosen.subscribe(e=>void(e&&M()))),m4(this.store,()=>this.conversations.value.keys())
}
stop(){for(let e
 of this.ends)e();
this.socket.stop()
}
time(){return t.now()}
get isSettled(){return Date.now()-this.since>e3}
get isServing(){let{value:e}=this.own
;return e?.state!==`not_ready`||e.busy>0||this.wanted.value===`ready`}
get wantsToWrite(){return this.chosenFrom!==!1&&(this.chosenFrom===al||document.activeElement===document.body)}
choose(e,t=!0){this.chosenFrom=t&&!pu()&&al;
let n=this.current.peek()
;_(()=>{let n={open:e??``,...t&&{item:``},...t&&$.peek()===`contacts`&&{view:``}}
;this.only||o(n,{step:t&&e!==this.chosen.peek()}),this.current.value?.open()
}),n&&n.session!==e&&this.closeIfParked(n),e&&t&&this.rechecks.now(e)
}
isActive(e){let t=this.conversations.value.get(e)
;return!!t?.isHeld&&oc(t.facts.value)}
async pull(e,t){if(this.pulling.value.has(e))return;this.pulling.value=new Set(this.pulling.value).add(e);
let n=this.chosen.peek()
;try{await U(`POST /v1/sessions/{session}/pull`,{path:{session:e},body:{id:mr(),...t&&{from:t}}}),this.showAssigned(e,n)
}catch(e){this.trouble.value=or(e)
}finally{this.pulling.value=new Set([...this.pulling.value].filter(t=>t!==e)),this.lists.refresh()
}}
showAssigned(e,t=this.chosen.peek()){this.open(e,`own`),t===this.chosen.peek()&&this.choose(e),this.lists.refresh()
}
chooseLiveChat(e=o0.flatMap(e=>this.order.value[e])[0]){e&&!this.chosen.value&&$.value===`mine`&&!pu()&&this.choose(e,!1)
}
accept({reservation:e,session:t}){this.offered.end(e);
let{model:n}=this.open(t,`assigned`)
;this.choose(t),n.thread.post({op:`accept`,reservation:e,id:`accept-${e}`})
}
decline({reservation:e,session:t}){this.socket.send({op:`decline`,session:t,reservation:e,id:`decline-${e}`})&&this.offered.end(e)
}
async go(e,t=``){let n={id:mr(),state:e,...t?{reason:t}:{}}
;this.wanted.value=e;
try{await U(`POST /v1/agents/me/state`,{body:n})
}catch(e){e instanceof dr&&(this.trouble.value=R(e.details))
}finally{this.wanted.value=null
}}
close(e,t=!1){let n=new Map(this.conversations.value)
;n.get(e)?.source.peek()===`record`&&n.get(e)?.model.dispose(),n.delete(e),_(()=>{this.conversations.value=n,this.chosen.value!==e||t||(this.choose(null,!1),this.chooseLiveChat())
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
let r=new m2(e,this,t)
;return this.conversations.value=new Map(this.conversations.value).set(e,r),t===`assigned`&&this.watchRefusal(r),r}
watchRefusal({session:e,model:t}){let n=D(()=>{let r=t.outbox.value.find(({frame:e,state:t})=>e.op===`accept`&&t===`refused`)
;(t.events.value.length!==0||r)&&queueMicrotask(()=>{n(),r&&(this.trouble.value=R(r.refusal??{}),t.withdraw(r),t.events.value.length===0&&this.close(e))
})
})
}
onConnect(){this.since=Date.now(),this.offered.proveAgain(),hy(this);
let e=new Set(this.conversations.value.keys())
;setTimeout(()=>this.settle(e),e3)
}
settle(e){if(this.socket.state.value===`connected`){for(let{session:t,model:n}
of this.held.value)e.has(t)&&n.thread.seq===0&&n.thread.outbox.length===0&&this.close(t);
this.chooseLiveChat()
}}
receive(e){if((e.alert||e.agent&&e.agent.busy!==this.own.value?.busy)&&this.lists.refresh(),e.offer)this.offered.add(e.offer);
else if(e.offer_ended)this.offered.end(e.offer_ended.reservation);
else if(e.agent)this.own.value=e.agent;
else if(e.board)gy(this.board,e.board);
else if(e.refused?.field===`parts`)uy(this.socket);
else if(e.refused?.code===`session_erased`&&e.refused.session)this.closeErased(e.refused.session);
else if(e.event&&e.session){if(this.visits.released.has(e.session)&&e.event.seq>1)return;let t=this.open(e.session,`assigned`)
;this.chooseLiveChat(e.session),t.model.receive(e)
}}
keepFinished(e){this.tab.set(`finished`,e.slice(0,_4));
for(let t
 of e.slice(_4))t!==this.chosen.peek()&&queueMicrotask(()=>this.close(t))
}
}
;function n3(){let e=b.value?.agent
,{value:t}=e0
,n=q(()=>b.value?new t3(b.value,t):null,[e,t])
;return E(()=>{if(!n)return;n.start();
let e=t?void 0:cu(n)
;return()=>{e?.(),n.stop()
}},[n]),n?t?B(t0,{desk:n,session:t},t):B(r3,{desk:n},e):B(a,{})}
function r3({desk:e}){let t=k(null)
,n=k(!1)
,r=k(null)
,i=k(!1)
,{value:a}=e.current
,{value:o}=e.chosen
,s=$.value===`contacts`
,c=hn(()=>$.value===`all`&&!!G.value.item).value
,l=!o&&!c&&!s
,d=q(()=>({showCommands:()=>t.value=t.value?null:t1(e,d),showKeys:()=>n.value=!0,showPerson:e=>i.value=e??!i.value}),[e])
,f=hn(()=>u.value&&!!e.board.value?.waiting.length).value
;le(()=>{sy.value=t.value!==null
}),E(()=>{f&&t.peek()&&(t.value=t1(e,d))
},[f]),E(()=>{let t=t=>{let n=t.target
,r=n.matches(`input, textarea, select`)
,a=t.defaultPrevented||t.isComposing?null:_s(t)
;if(!a||a.name===`keys`&&r)return;let o=document.querySelector(`dialog[open], :popover-open`)!==null
,s=a.name===`finish`&&n.closest(`form.conclude`)
;(!o||a.name===`commands`||s)&&(a.name===`write`&&(i.value=!1),o1(a,e,d)&&t.preventDefault())
}
;return window.addEventListener(`keydown`,t),()=>window.removeEventListener(`keydown`,t)},[e]);
let p=S(null)
;return ct(()=>{i.value=!1,!o&&document.activeElement===document.body&&p.current?.focus(),p.current=document.querySelector(`.line[data-session="${CSS.escape(o??``)}"]`),p.current?.scrollIntoView({block:`nearest`})
},[o]),E(()=>{ma.peek()&&o&&(e.visits.load(),e.lists.refresh(),e.rechecks.now(o))
},[ma.value]),B(ee,{page:s?`contacts`:`inbox`,socket:e.socket,status:B(ny,{desk:e}),isServing:e.isServing,onKeys:d.showKeys,class:s||l?`desk`:`desk full-width`,children:[B(`main`,{class:l?`shows-list`:``,children:[B(hv,{desk:e,onCommands:d.showCommands}),c?B(sf,{}):s?B(uf,{opened:r}):a?B(`div`,{class:`panel`,"data-phase":a.facts.value.phase,"data-session":a.session,children:[B(i_,{desk:e,one:a,onPerson:()=>d.showPerson()}),B(g1,{desk:e,one:a,isOpen:i.value,onClose:()=>i.value=!1})]},a.session):o?B(iy,{desk:e,session:o}):B(ry,{desk:e}),B(l1,{desk:e})]}),t.value&&B(ef,{all:t.value,customer:a?.name??``,onContact:e=>{e.contact_id===a?.facts.value.link?.contact_id?d.showPerson(!0):r.value=e
},onClose:()=>t.value=null}),r.value&&B(ro,{summary:r.value,conversation:a&&e.isActive(a.session)?{session:a.session,name:a.name}:void 0,actions:B(la,{recipient:{name:r.value.names[0]??``,identifiers:r.value.identifiers},onOpen:t=>{r.value=null,e.newMessage.value=t
}}),onOpen:({session:t})=>{r.value=null,e.choose(t)
},onClose:()=>r.value=null}),B(c1,{desk:e}),n.value&&B(_d,{onClose:()=>n.value=!1})]})}
export{ms as C,J as E,us as S,gs as T,id as _,s2 as a,Q as b,p0 as c,um as d,dm as f,sd as g,dd as h,o2 as i,ev as l,np as m,a2 as n,c2 as o,pp as p,i2 as r,e2 as s,n3 as t,lm as u,mu as v,Y as w,ds as x,$ as y};