const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./collaboration-InviteDialog.js`,`./shared.js`,`./shared.css`,`./assist-assist.js`,`./channels.js`,`./talk.js`,`./macros.js`,`./talk.css`,`./channels.css`,`./assist.css`,`./actions-actions.js`,`./Values.js`,`./Values.css`,`./RunDetails.js`,`./ArgumentFields.js`,`./email-email.js`,`./Recipients.js`,`./Recipients.css`,`./commands-KeyList.js`,`./palette.css`,`./commands-Palette.js`,`./contacts.js`,`./labels.js`,`./contacts.css`,`./parking-ParkDialog.js`,`./list-AwayDialog.js`,`./inbox-BulkActions.js`,`./inbox.css`,`./followUps-Reply.js`,`./Reply.css`,`./corrections-AfterClose.js`,`./corrections.css`,`./corrections-MergeDialog.js`,`./routing-Routing.js`,`./Routing.js`,`./Routing.css`,`./search-search.js`,`./search.css`,`./inbox-Directory.js`,`./preferences-SavedViews.js`,`./i18n2.js`,`./preferences-Notifications.js`,`./push.js`,`./Notifications.css`,`./review-Review.js`,`./Review.css`,`./preferences-push.js`]))=>i.map(i=>d[i])
;import{$ as e,$n as t,$r as n,A as r,An as i,Ar as a,At as o,B as s,Bn as c,Br as l,C as u,Cn as d,Cr as f,D as p,Dt as m,E as h,En as g,Et as _,F as v,Fn as y,Fr as b,Ft as x,G as S,Gn as C,H as w,Hn as T,Hr as ee,Ht as te,I as ne,In as re,Ir as ie,J as ae,Jn as E,Jr as D,Jt as oe,K as se,Kn as ce,Kr as le,Ln as ue,Mn as de,Mt as fe,Nn as O,Nt as pe,O as me,On as k,Ot as he,P as ge,Pn as _e,Qr as A,R as et,Rn as tt,Rt as nt,S as j,Sn as rt,Sr as M,T as it,Tn as at,Tt as N,U as ot,Un as st,Ur as P,V as ct,Vn as F,Vr as I,Vt as lt,W as ut,Wt as dt,X as ft,Xr as pt,Y as mt,Yr as ht,Zr as L,_ as gt,_n as _t,_r as en,an as tn,at as nn,b as rn,bn as an,br as on,ci as R,cr as sn,ct as cn,dn as ln,dr as un,dt as dn,ei as fn,en as pn,er as mn,et as hn,fn as gn,fr as _n,ft as er,g as tr,h as nr,ii as rr,in as ir,ir as ar,it as or,j as sr,jn as cr,jr as lr,jt as ur,k as z,kn as dr,kr as fr,kt as pr,ln as mr,lr as hr,lt as B,mn as gr,mr as _r,mt as V,nn as ei,nr as H,nt as ti,or as ni,ot as ri,p as ii,pn as ai,pr as oi,pt as si,qn as ci,qr as U,qt as li,ri as W,rn as ui,rt as di,si as G,tn as fi,tt as pi,un as mi,ur as hi,ut as gi,v as _i,vn as ea,vr as ta,vt as na,w as ra,wn as ia,wt as aa,x as oa,xn as sa,y as ca,yn as la,z as ua,zn as K,zt as q}from"./shared.js";import{B as da,C as fa,D as pa,F as ma,H as ha,J,K as ga,M as _a,O as eo,P as to,Q as no,S as ro,T as io,V as ao,a as oo,i as so,it as co,n as lo,nt as uo,o as fo,ot as po,q as mo,rt as ho,st as go,t as _o,w as es,x as ts,y as ns}from"./channels.js";import{A as rs,C as is,D as as,E as os,F as ss,L as cs,M as ls,O as us,R as ds,S as fs,T as ps,b as ms,i as hs,l as gs,n as _s,o as ec,r as tc,s as nc,t as rc,u as ic,x as ac,y as oc,z as sc}from"./talk.js";import{i as cc,n as lc,r as uc,t as dc}from"./macros.js";import{d as fc,f as pc,i as mc,n as hc,r as gc}from"./contacts.js";var Y=ee({"title.calm":`Holdfast Inbox`,"title.offer":`{name} is waiting`,"title.unread":`({count}) Holdfast Inbox`,"notify.reply":`New message: {name}`,"notify.offer":`{name} is waiting for you`,"own.ready":`Available`,"own.notReady":`Unavailable`,"own.unsure":`{state} (not confirmed)`,"own.go":`Set to Available`,"own.rest":`Set to Unavailable`,"own.toggle":`Toggle availability`,"own.menu":`Set status`,"away.go":`Away until…`,"away.title":`Absence`,"away.hint":`Your conversations stay yours. Until you return, the team sees at once those that need a reply.`,"away.day":`First day back`,"away.save":`Save`,"away.end":`I am back`,"own.notifications":`Notifications…`,"own.signOut":`Sign out`,"reason.break":`Break`,"reason.lunch":`Lunch`,"reason.after":`After-call work`,"reason.training":`Training`,"sound.off":`Sound: off`,"sound.low":`Sound: low`,"sound.full":`Sound: on`,"offer.title":`Offers`,"offer.left":`seconds left`,"offer.waits":`Wait time {time}.`,"offer.before":`Previously offered to {names}.`,"offer.afterwards":`The chat has ended and needs follow-up.`,"offer.accept":`Accept`,"offer.decline":`Decline`,"offer.acceptWhom":`Accept {name}`,"offer.declineWhom":`Decline {name}`,"list.title":`Conversations`,"list.waiting":`Live: needs reply`,"list.answered":`Live: replied`,"list.filing":`Wrap-up`,"list.finished":`Completed`,"line.writes":`Typing…`,"line.taking":`Connecting…`,"line.draft":`Draft:`,"line.unread":{one:`unread message`,other:`unread messages`},"sheet.title":`Conversation with {name}`,"sheet.back":{one:`Back to list, {count} waiting`,other:`Back to list, {count} waiting`},"sheet.closes":`This chat is inactive and will close in {time} unless a message is sent.`,"sheet.leftMessage":`Left a message`,"sheet.awayEmail":`{name} is away and will get your reply by email, at {email}.`,"sheet.away":`{name} is away and will see your messages on return.`,"lost.since":`Offline since {time}.`,"lost.writeOn":`You can keep typing. Messages are sent when the connection is restored.`,"pending.anyway":`Send anyway`,"pending.again":`Retry`,"pending.back":`Cancel sending`,"write.to":`Message type`,"write.toCustomer":`Reply to {name}`,"write.toColleagues":`Internal note`,"write.unseen":`Not visible to {name}`,"write.whisper":`Add note`,"write.yours":`You can now reply to {name}. This is still an internal note.`,"write.lostFile":`The browser no longer has {file}. Attach it again.`,"write.whisperHint":`Write an internal note`,"write.how":`{key}: internal note`,"write.back":`{key}: reply to customer`,"responses.open":`Responses`,"responses.title":`Responses`,"responses.seen":`Preview for {name}`,"responses.noFile":`Remove attachment`,"responses.take":`insert`,"responses.none":`No matching responses. Press Enter to send the text as typed.`,"choices.open":`Add quick replies`,"choices.lines":`Quick replies, one per line`,"choices.drop":`Remove quick replies`,"transfer.go":`Transfer`,"transfer.long":`Transfer to a queue or agent`,"transfer.to":`Queue or agent`,"transfer.queue":`Queue`,"transfer.agentAway":`{name} cannot accept now. The customer will wait, or get another agent.`,"transfer.queueAway":`Nobody in this queue can accept now. The customer will wait.`,"transfer.note":`Transfer note`,"transfer.unknown":`No queue or agent is named {name}. Choose one of: {names}.`,"more.title":`More`,"more.close":`End chat and start wrap-up`,"more.leave":`Return to queue`,"more.leaveCoaching":`Leave conversation`,"done.taking":`Connecting to {name}…`,"done.file":`The chat has ended. Choose an outcome and complete it.`,"done.done":`Completed.`,"done.as":`Completed: {result}.`,"done.next":`Next: {name}`,"done.close":`Dismiss`,"person.title":`Customer`,"person.long":`Show customer details and history`,"person.close":`Close`,"person.proved":`Verified: {identity}`,"person.said":`Unverified`,"past.title":`Previous conversation: {service}, {day}`,"past.back":`Back to current conversation`,"past.loads":`Loading conversation…`,"notes.later":`Cancel`,"people.title":`Participants`,"people.you":`You`,"people.away":`Away`,"people.writes":`Typing`,"people.watches":`Monitoring`,"people.coaches":`Coaching`,"people.bot":`Bot`,"people.youAnswer":`Agent`,"people.answers":`Agent`,"finish.long":`Complete with an outcome`,"finish.result":`Outcome`,"finish.note":`Closing note`,"finish.go":`Complete`,"finish.unknown":`No outcome is named {name}. Choose one of: {names}.`,"embedded.notYours":`This conversation appears here when it is offered or assigned to you.`,"empty.title":`No open conversations`,"empty.nobody":`No customers waiting`,"empty.queued":{one:`{count} live chat in the queue`,other:`{count} live chats in the queue`},"empty.offer":`Select Accept or press {key}.`,"empty.some":`No conversation selected`,"empty.ready":`You are available. A sound plays when a live chat is offered to you.`,"empty.notReady":`You are unavailable, so no live chats are offered to you.`,"status.room":`of {capacity} live chats`,"status.line":{one:`{count} in queue, waiting {time}`,other:`{count} in queue, longest wait {time}`},"status.nobody":`0 in queue`,"status.unsent":{one:`{count} unsent message`,other:`{count} unsent messages`},"status.try":`Reconnect now`,"status.mute":`Click anywhere to enable sound`,"trouble.close":`Close`,"commands.title":`Commands`,"commands.here":`Conversation with {name}`,"commands.self":`You`,"commands.others":`Conversations`,"commands.none":`No matches`,"commands.choose":`select`,"commands.do":`run`,"keys.title":`Keyboard shortcuts`,"keys.accept":`Accept offer`,"keys.decline":`Decline offer`,"keys.next":`Next conversation`,"keys.previous":`Previous conversation`,"keys.nth":`Go to conversation 1 to 9`,"keys.part":`Move between panels`,"keys.write":`Focus the message box`,"keys.change":`{command}, {key}: change shortcut`,"keys.press":`Press keys`,"keys.how":`To change a shortcut, select it and press the new keys. Escape restores the default.`,"keys.taken":`{key} is already in use.`,"keys.bare":`{key} is needed for typing. Combine it with Ctrl or Alt.`,"keys.close":`Close`,"reason.noAnswer":`No answer`,"own.noAnswer":`You are now unavailable because of missed offers.`,"status.load":`of {capacity} capacity in use`,"status.external":`External work: {names}`,"person.verified":`Verified`,"person.previous":`Last agent`,"commands.findContacts":`Search commands, conversations and contacts`,"commands.contacts":`Contacts`,"why.title":`Why me:`,"why.preferred":`You are this customer's preferred agent.`,"why.only":`You are the only eligible agent.`,"why.first":`Best match of {count} eligible agents, idle for {idle}.`,"why.skills":`Skills: {skills}.`,"why.expanded":`Routing was expanded to tier {tier}.`,"offer.consult":`{name} asks for a consult`,"offer.conference":`{name} invites you to a conference`,"offer.transferred":`Transferred by {name}`,"offer.colleague":`A colleague`,"pull.takeWhom":`Take {name}`,"invite.go":`Invite`,"invite.long":`Invite a colleague`,"invite.find":`Search by name, skill or queue`,"invite.whom":`Colleague or queue`,"invite.load":`load {load} of {capacity}`,"invite.available":`{count} available`,"invite.signedOut":`Signed out`,"invite.mode":`Type`,"invite.consult":`Consult`,"invite.consultHint":`Hidden from {name}. The colleague writes only internal notes.`,"invite.conference":`Conference`,"invite.conferenceHint":`The colleague joins visibly and can write to {name}.`,"invite.note":`Note for the colleague`,"invite.notSignedIn":`This colleague is not signed in.`,"invite.atCapacity":`This colleague does not have enough free capacity.`,"people.consult":`Consulting`,"people.conference":`In conference`,"people.invited.consult":`Asked to consult`,"people.invited.conference":`Invited to conference`,"colleague.conference":`Add to conference`,"colleague.conferenceWhom":`Add {name} to the conference`,"colleague.transfer":`Transfer`,"colleague.transferWhom":`Transfer to {name}`,"colleague.remove":`Remove`,"colleague.removeWhom":`Remove {name}`,"colleague.cancelWhom":`Cancel the invitation to {name}`,"colleague.leave.consult":`Leave consult`,"colleague.leave.conference":`Leave conference`,"transfer.step":`Flow step`,"transfer.toOrStep":`Queue, agent or flow step`,"transfer.return":`Offer the conversation to me afterwards`,"park.go":`Snooze`,"park.long":`Snooze this conversation`,"park.hint":`Until the customer writes, or until:`,"park.until":`Snooze until {due}`,"park.options":`More options`,"park.due":`Until`,"park.workbin":`Keep for`,"park.onDue":`If the customer has not written by then`,"park.route":`Open it again`,"park.close":`Complete it`,"park.note":`Note for the next agent`,"park.send":`Send and snooze`,"done.parked":`Snoozed until {due}.`,"followUp.unanswered":`Not answered`,"followUp.action":`Check action`,"followUp.delayed":`The reply has not been sent yet. Holdfast keeps trying, and then takes it off this list.`,"followUp.undelivered":`Not delivered`,"followUp.text":`Your reply`,"followUp.send":`Send reply`,"followUp.dismiss":`Dismiss`,"followUp.close":`Close`,"followUp.gone":`A colleague has already replied to this conversation or dismissed it.`,"followUp.channel":`Your reply starts a new conversation on the customer's channel.`,"followUp.email":`The customer gets your reply by email and in the chat window.`,"followUp.template":`The reply window has closed. You can only send an approved template.`,"followUp.no_email_address":`There is no email address to write to. The customer sees your reply only if they return to the chat.`,"followUp.no_public_url":`This service sends no email without a public URL. The customer sees your reply only if they return to the chat.`,"followUp.no_mail_server":`Email is not set up. The customer sees your reply only if they return to the chat.`,"followUp.email_bounced":`The email address was rejected. The customer sees your reply only if they return to the chat.`,"followUp.email_failed":`The last email could not be sent. If your reply fails too, the conversation is listed again.`,"followUp.session_open":`A later conversation with this customer is open. Reply there.`,"followUp.unconfigured":`The customer cannot be reached: the channel no longer exists, or the unit has no service.`,"followUp.opted_out":`The customer cannot be reached: they have opted out of messages on this channel.`,"followUp.blocked":`The customer cannot be reached while they are blocked.`,"followUp.reply_window_closed":`The customer cannot be reached: the reply window has closed, and the channel has no template.`,"workbin.resume":`Resume`,"workbin.resumeWhom":`Resume {name}`,"thread.title":`Earlier in this thread`,"tags.title":`Conversation tags`,"tags.add":`Add tag`,"line.overdue":`Overdue`,"sheet.overdue":`The reply to {name} is overdue.`,"list.compose":`Start a conversation`,"list.rejected":`Not saved: {name}`,"done.why":`Why?`,"done.whyLong":`Routing details`,"done.coach":`Monitor or coach`,"finish.spam":`Mark as spam`,"finish.uploading":`The conversation is completed as soon as your message and its files have been sent.`,"finish.fileFailed":`Still open: a file was not sent. Send it again or remove it first.`,"finish.noReply":`No reply needed`,"finish.send":`Send and complete`,"assign.go":`Assign`,"assign.title":`Assign this conversation`,"assign.me":`Assign to me`,"assign.find":`Find a colleague or team`,"assign.queue":`Team, unassigned`,"mention.title":`Colleagues`,"mention.hint":`Write an internal note. Type @ to notify a colleague.`,"mention.notifies":`Notifies {names}`,"sheet.replying":{one:`{names} is replying…`,other:`{names} are replying…`},"sheet.replyDue":`Reply by {due}`},{de:()=>I(()=>import(`./desk-de.js`),[],import.meta.url)})
,_c={commands:`Ctrl K`,keys:`?`,accept:`Alt A`,decline:`Alt N`,ready:`Alt R`,next:`Alt ↓`,previous:`Alt ↑`,nth:`Alt 1…9`,whisper:`Alt W`,transfer:`Alt T`,person:`Alt P`,finish:`Ctrl E`,part:`F6`,write:`Esc`,invite:`Alt I`,tag:`Alt G`,park:`Alt L`,sendAndPark:`Ctrl Enter`,sendAndComplete:`Ctrl Shift Enter`}
,el=[`keys`,`nth`,`part`,`write`,`sendAndPark`,`sendAndComplete`]
,tl=new en(`localStorage`,`holdfast.desk.`)
,nl=n(tl.get(`keys`)??{})
,X=e=>nl.value[e]??_c[e]
;function rl(e,t){let n=Object.keys(_c)
;if(t&&n.some(n=>n!==e&&X(n)===t))return!1;let{[e]:r,...i}=nl.value
;return nl.value=t&&t!==_c[e]?{...i,[e]:t}:i,tl.set(`keys`,nl.value),!0}
var il={ArrowDown:`↓`,ArrowUp:`↑`,Escape:`Esc`," ":`Space`}
;function al({key:e,code:t,altKey:n,ctrlKey:r,metaKey:i,shiftKey:a}){if(n&&r)return null;let o=/^[a-z0-9]$/i.test(e)?e:t.match(/^(?:Key|Digit)(.)$/)?.[1]??e
,s=il[e]??(n?o:e)
,c=[(r||i)&&`Ctrl`,n&&`Alt`,a&&s.length>1&&`Shift`].filter(Boolean)
;return[...c,s.length===1&&c.length?s.toLocaleUpperCase(`en`):s].join(` `)}
function ol(e){let t=al(e)
;if(!t)return null;let n=t.match(/^Alt ([1-9])$/)?.[1]
;if(n)return{name:`nth`,nth:Number(n)};let r=Object.keys(_c).find(e=>X(e)===t)
;return r?{name:r}:null}
function sl({tier:e,eligible:t,idle_s:n,levels:r}){if(e===0)return Y(`why.preferred`);let i=st(r)
;return[t>1?Y(`why.first`,{count:t,idle:cn(n)}):Y(`why.only`),i&&Y(`why.skills`,{skills:i}),e>1&&Y(`why.expanded`,{tier:e})].filter(Boolean).join(` `)}
function cl({mode:e,from:t,nick:n,session:i},a){if(e)return Y(`offer.${e}`,{name:t?P(k(t)):Y(`offer.colleague`)});let o=r(n,i)
;return Y(a,{name:a===`title.offer`?o:P(o)})}
function ll({offer:e,rings:t,onAccept:n,onDecline:i}){let{nick:a,service:o,queue:s,since:c,afterwards:l,agents:u=[],deadline:d,heard:f,mode:p,reasons:m,channel:h}=e
,_=e.note||e.summary||e.first
,v=Date.parse(d)
,y=Math.max(0,Math.ceil((v-nn.value)/1e3))
,b=r(a,e.session)
,x=[o&&T(o),K(s)].filter((e,t,n)=>e&&n.indexOf(e)===t)
,S=u.map(k).join(`, `)
,C=g(`span`,{class:`left`,children:[y,g(`span`,{class:`unseen`,children:[` `,Y(`offer.left`)]})]})
,w=g(`div`,{class:`tide`,style:{"--t":(v-nn.value)/Math.max(1,v-f)}})
;return t?g(`li`,{class:`offer rings ${p||m||e.from?`explained`:``}`,"data-reservation":e.reservation,children:[g(`div`,{class:`row`,children:[g(`div`,{class:`grow`,children:[g(`b`,{dir:`auto`,children:b}),g(`p`,{class:`row small-text soft`,children:[h?g(po,{channel:h}):g(ia,{size:`small`}),g(`span`,{class:`cut`,children:x.join(`, `)})]})]}),C]}),p&&g(`b`,{children:cl(e,`title.offer`)}),!p&&e.from&&g(`b`,{children:Y(`offer.transferred`,{name:P(k(e.from))})}),_&&g(`p`,{class:`first`,dir:`auto`,title:_,children:_}),l&&g(`p`,{class:`small-text`,children:Y(`offer.afterwards`)}),!l&&!p&&(c||S)&&g(`p`,{class:`small-text soft`,children:[c&&Y(`offer.waits`,{time:cn(ri(c))}),` `,S&&Y(`offer.before`,{names:P(S)})]}),m&&!p&&g(`p`,{class:`small-text soft why-me`,children:[g(`b`,{children:Y(`why.title`)}),` `,sl(m)]}),g(`div`,{class:`row`,children:[g(N,{primary:!0,class:`grow`,onClick:n,children:[Y(`offer.accept`),` `,g(`kbd`,{children:X(`accept`)})]}),g(N,{onClick:i,children:Y(`offer.decline`)})]}),w]}):g(`li`,{class:`offer brief`,"data-reservation":e.reservation,children:[g(`b`,{class:`cut grow`,dir:`auto`,title:[x.join(`, `),_].filter(Boolean).join(`
`),children:p?`${Y(`invite.${p}`)}: ${b}`:b}),g(po,{channel:h,bare:!0}),C,g(N,{small:!0,"aria-label":Y(`offer.acceptWhom`,{name:b}),onClick:n,children:Y(`offer.accept`)}),g(N,{bare:!0,small:!0,iconLabel:Y(`offer.declineWhom`,{name:b}),icon:q,onClick:i}),w]})}
function ul(e,t,n){let r=e=>({consults:e,invitedAs:e.findLast(({agent:e})=>e===n)?.mode??null})
;switch(t.type){case`identified`:return{link:t};case`consult_requested`:return r([...e.consults,{consult:t.seq,mode:t.mode,target:t.target,agent:``}]);case`consult_offered`:case`consult_offer_ended`:return{};case`consult_accepted`:return r(e.consults.map(e=>e.consult===t.consult?{...e,agent:t.agent}:e));case`consult_ended`:return r(e.consults.filter(({consult:e})=>e!==t.consult));case`parked`:return{parked:t,overdue:null};case`unparked`:return{parked:null};case`inbox_changed`:return t.why===`routed`?{inbox:null}:{inbox:t,...t.state===`open`&&{parked:null},...!t.waiting_since&&{overdue:null}};case`seen`:return t.agent===n&&t.through>=e.mention?{mention:0}:{};case`completing`:return{completing:t};case`completion_canceled`:return{completing:null};case`linked`:return t.relation===`merged_into`?{mergedInto:t.linked_session}:{};case`tags_changed`:return t.of===`contact`?{}:{tags:[...new Set([...e.tags,...t.added])].filter(e=>!t.removed.includes(e))};case`rule_applied`:case`action`:case`follow_up_resolved`:return{};case`reply_deadline_missed`:return{overdue:t.kind}}}
var dl={link:null,consults:[],invitedAs:null,parked:null,inbox:null,completing:null,mergedInto:``,mention:0,wasMentioned:!1,tags:[],overdue:null,phase:`taking`,isClosed:!1,service:``,channel:``,queue:``,unit:``,thread:``,isOwnStart:!1,assigned:``,customer:0,nick:``,contact:{},data:{},email:null,identity:``,me:0,audience:`all`,here:new Map,since:null,last:null,read:0,disposition:``,closesAt:null,doneAt:``}
,fl=({phase:e,audience:t,invitedAs:n})=>e===`open`&&t===`all`&&!n
,pl=({inbox:e,isClosed:t})=>e?.why===`with_bot`&&!t
,ml=e=>e.overdue!==null&&fl(e)
,hl=({phase:e})=>e!==`done`&&e!==`reading`
;function gl(e,t){return e.inbox?{...e,phase:e.isClosed||e.completing?`done`:`open`,audience:`all`,invitedAs:null}:t&&(e.phase===`taking`||e.phase===`done`)?{...e,phase:`reading`}:e}
function _l(e,t){if(e.invitedAs===`consult`)return e;let n=e.inbox?e.inbox.waiting_since??null:t
;return{...e,since:e.isClosed||e.parked||!hl(e)?null:n}}
function eu(e,t,n){switch(t.type){case`created`:{let{service:e,channel:r=``,contact:i={},data:a={},identity:o=``,unit:s=``,thread:c=``}=t
,l=(t.by_staff??a[`system.started_by`])===n
;return{...dl,service:e,channel:r,unit:s,thread:c,contact:i,data:a,identity:o,isOwnStart:l}}case`joined`:return ou(e,t.party,n);case`left`:return su(e,t,n);case`away`:case`back`:return{...e,here:du(e.here,t.party,{away:t.type===`away`})};case`message`:return cu(e,t);case`notice`:return uu(e,t);case`attachment_pending`:return cu(e,{...t,type:`message`,text:t.name??``});case`message_edited`:return nu(e,t.of,t.text,t.seq);case`message_deleted`:return nu(e,t.of,``);case`message_redacted`:return t.field?e:ru(e,t);case`reaction`:return t.emoji?{...e,last:{seq:t.seq,text:t.emoji,at:t.at,by:t.by??0}}:e;case`data`:return{...e,data:fu(e.data,t.set,t.removed)};case`delivery_target_added`:return t.kind===`email`?{...e,email:{target:t.target,address:t.address??``}}:e;case`delivery_target_removed`:return t.target===e.email?.target?{...e,email:null}:e;case`note`:return t.mentions?.includes(n)?{...e,mention:t.seq,wasMentioned:!0}:e;case`transferred`:return e.inbox&&`step`in t.to?tu({...e,inbox:null,parked:null},t.at):e;case`idle_alert`:return{...e,closesAt:t.closes_at};case`queued`:return{...e,queue:t.queue};case`assigned`:return iu(e,t,n);case`disposition`:return{...e,disposition:t.code};case`closed`:{let t=e.phase===`open`?`wrap-up`:e.phase
;return{...e,isClosed:!0,phase:t,since:null,closesAt:null,parked:null,overdue:null,completing:null}}case`concluded`:{let r=t.agent===e.assigned?{...e,assigned:``}:e
;return t.agent===n?tu(r,t.at):r}case`stopped`:return tu(e,t.at);case`identified`:case`consult_requested`:case`consult_offered`:case`consult_offer_ended`:case`consult_accepted`:case`consult_ended`:case`parked`:case`unparked`:case`inbox_changed`:case`seen`:case`completing`:case`completion_canceled`:case`linked`:case`rule_applied`:case`action`:case`tags_changed`:case`follow_up_resolved`:case`reply_deadline_missed`:return au(e,t,n);default:return t.type,e}}
var tu=(e,t)=>e.phase===`done`?e:{...e,phase:`done`,since:null,closesAt:null,doneAt:t}
,nu=(e,t,n,r)=>e.last&&e.last.seq===t?{...e,last:{...e.last,text:n,...r&&{edit:r}}}:e
;function ru(e,{of:t,ranges:n}){let{last:r}=e
,i=r&&(r.edit??r.seq)===t
;return{...e,last:i?{...r,text:on(r.text,n)}:r}}
function iu(e,t,n){let r={...e,assigned:t.agent}
;return t.agent===n?{...r,phase:e.isClosed?`wrap-up`:`open`}:r}
function au(e,t,n){let r={...e,...ul(e,t,n)}
;return t.type===`parked`?{...r,closesAt:null}:!e.invitedAs&&r.invitedAs===`consult`?{...r,since:t.at}:e.invitedAs&&!r.invitedAs&&e.assigned!==n?tu(r,t.at):r}
function ou(e,t,n){let r=new Map(e.here).set(t.party,t)
;return t.role===`customer`?{...e,here:r,customer:t.party,nick:t.nick??``}:t.agent===n?{...e,here:r,phase:`open`,me:t.party,audience:t.audience??`all`}:{...e,here:r}}
function su(e,{party:t,reason:n,at:r},i){let a=new Map(e.here)
;a.delete(t);
let o={...e,here:a}
;return e.audience!==`all`&&(e.invitedAs===`conference`||e.assigned===i)?o:t===e.me&&n!==`closed`&&e.phase===`open`?tu(o,r):o}
function cu(e,t){let n=lu(e,t)
;if(e.invitedAs!==`consult`||t.audience!==`staff`)return n;let{seq:r,by:i=0,text:a,at:o}=t
;return{...n,last:{seq:r,text:a,at:o,by:i},since:i===e.me?null:e.since??o}}
function lu(e,{seq:t,by:n=0,text:r,at:i,audience:a,external:o,new_text:s}){if(a!==void 0&&a!==`all`)return e;let c=e.here.get(n)
,l={...e,closesAt:null,last:{seq:t,text:r,at:i,by:n,...s&&{new_text:s}}}
;return n===e.customer&&n?{...l,isOwnStart:e.isOwnStart&&!e.channel}:o||c?.role===`agent`||c?.role===`supervisor`?{...l,overdue:null}:e}
function uu(e,t){let{by:n=0}=t
;if(t.kind===`read`)return n===e.me&&n?{...e,read:Math.max(e.read,t.read)}:e;if(t.kind===`file`&&t.attachment)return e.last?.text?e:nu(e,t.attachment,t.name);if(t.kind===`file`)return cu(e,{...t,type:`message`,text:t.name});if(t.kind!==`nick`)return as(t)?{...e,closesAt:null}:e;let{nick:r}=t
,i=du(e.here,n,{nick:r})
;return{...e,here:i,nick:n===e.customer?r:e.nick}}
function du(e,t,n){let r=e.get(t)
;return r?new Map(e).set(t,{...r,...n}):e}
function fu(e,t={},n=[]){let r={...e,...t}
;for(let e
 of n)delete r[e];
return r}
var pu=n(document.hasFocus())
,mu=()=>{pu.value=document.hasFocus()
}
;for(let e
 of[`focus`,`blur`])window.addEventListener(e,mu);
document.addEventListener(`visibilitychange`,mu);
var hu=null
;addEventListener(`focusin`,({target:e})=>{e.closest?.(`dialog`)||(hu=e)
});
var gu=3
,_u=120
,ed=[[659,0],[880,.16]]
,td=n(!1)
,Z=null
;function nd(){if(!(Z??=typeof AudioContext>`u`?null:new AudioContext)||Z.state===`running`)return;let{state:e}=Z
;Z.resume().then(()=>{td.value=!1
}),td.value=e===`suspended`&&!navigator.userActivation?.hasBeenActive
}
function rd(e,t,n){if(!Z)return null;let r=Z.createOscillator()
,i=Z.createGain()
;return r.frequency.value=t,i.gain.setValueAtTime(0,e),i.gain.linearRampToValueAtTime(n,e+.02),i.gain.exponentialRampToValueAtTime(.001,e+.5),r.connect(i).connect(Z.destination),r.start(e),r.stop(e+.5),r}
function id(e,t){nd();
let n=Z?.currentTime??0
,r=[]
;for(let i=0
;i<Math.min(Math.max(e,1),_u);i+=gu)for(let[e,a]
of ed)r.push(rd(n+i+a,e,t));
return()=>{for(let e
 of r)e?.stop()
}}
function ad(e){nd(),rd(Z?.currentTime??0,587,e/2)
}
function od(e,t,n){if(typeof Notification>`u`||Notification.permission!==`granted`)return null;try{let r=new Notification(e,t)
;return r.onclick=()=>{window.focus(),n?.()
},r}catch{return null}}
function sd(e){return[...e.held.value.filter(({unread:t,session:n})=>t.value>0&&e.isActive(n)).map(({session:t,name:n,unread:r})=>({session:t,name:n,count:r.value,open:()=>e.choose(t)})),...e.lists.unread.value.map(t=>({session:t.session,name:r(t.nick,t.session),count:1,open:()=>e.choose(t.session)}))]}
function cd(e,t){let n=new Map
,r=r=>{for(let[e,{note:t}]
of n)r.some(t=>t.session===e)||(t?.close(),n.delete(e));
let i=e.isSettled&&t.isFirst&&!t.isLookedAt
;for(let{session:e,name:t,count:a,open:o}
of r){let r=n.get(e)
,s=i&&a>(r?.count??0)?od(Y(`notify.reply`,{name:P(t)}),{tag:e},o):r?.note
;n.set(e,{count:a,note:s})
}}
,i=A(()=>{let t=sd(e)
;ht(()=>r(t))
})
;return()=>{i(),r([])
}}
var ld=(e,t,n=``)=>`data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${at}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${n}</svg>`)}`
,ud={calm:ld(`#0b5f74`,`#fff`),unread:ld(`#0b5f74`,`#fff`,`<circle cx="19" cy="5" r="5" fill="#f3b766"/>`),rings:ld(`#d23a2b`,`#fff`)}
;function dd(e,t){document.title!==t&&(document.title=t);
let n=document.querySelector(`link[rel="icon"]`)
;n&&n.href!==ud[e]&&(n.href=ud[e])
}
var fd=class{constructor(e){this.isFirst=!navigator.locks,this.id=M(),this.looked=new Set,this.ended=new AbortController;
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
,pd=1e4
,md=new en(`localStorage`,`holdfast.desk.`)
,hd={off:0,low:.06,full:.25}
,gd=n(md.get(`loudness`)??`full`)
;function _d(){typeof Notification<`u`&&Notification.permission==="default"&&Notification.requestPermission()
}
function ef(e){let t=new fd(e.agent)
,n=new Map
,r=new AbortController
;for(let e
 of[`pointerdown`,`keydown`])window.addEventListener(e,nd,{signal:r.signal});
let i=n=>{let r=(Date.parse(n.deadline)-e.time())/1e3
,i=t.isFirst?id(r,hd[gd.peek()]):()=>{}
,a=t.isFirst&&!t.isLookedAt?od(cl(n,`notify.offer`),{body:n.service??n.queue,tag:n.reservation}):null
;return()=>{i(),a?.close()
}}
,a=A(()=>{let t=e.offers.value
;for(let e
 of t)n.has(e.reservation)||n.set(e.reservation,i(e));
for(let[e,r]
of n)t.some(t=>t.reservation===e)||(r(),n.delete(e))
})
,o=L(()=>e.held.value.filter(t=>!pu.value||t!==e.current.value).reduce((e,t)=>e+t.unread.value,e.lists.unread.value.length))
,s=o.peek()
,c=0
,l=A(()=>{let n=o.value
;n>s&&e.isSettled&&t.isFirst&&Date.now()-c>pd&&(c=Date.now(),ad(hd[gd.peek()])),s=n
})
,u=cd(e,t)
,d=L(()=>e.held.value.filter(({facts:e})=>ml(e.value)).length)
,f=d.peek()
,p=A(()=>{d.value>f&&e.isSettled&&t.isFirst&&ad(hd[gd.peek()]),f=d.value
})
,m=A(()=>{let[t]=e.offers.value
;if(t)return dd(`rings`,cl(t,`title.offer`));let n=o.value
;dd(n?`unread`:`calm`,n?Y(`title.unread`,{count:n}):Y(`title.calm`))
})
;return()=>{for(let e
 of[a,l,u,p,m,...n.values()])e();
r.abort(),t.stop()
}}
var Q=ee({views:`Views`,"view.mine":`Mine`,"view.follow_up":`Follow-up`,"view.all":`All`,"empty.mine":`Nothing is assigned to you. New work is under Team.`,"empty.follow_up":`No conversations need a follow-up.`,partial:`This list may be incomplete at the moment.`,"status.waiting":`Waiting`,"status.active":`Active`,"status.wrap_up":`Wrap-up`,"status.unassigned":`Unassigned`,"status.parked":`Snoozed`,"status.follow_up":`Needs follow-up`,"status.closed":`Completed`,select:`Select {name}`,"select.all":`Select all`,selected:`{count} selected`,actions:`Actions for the selection`,take:`Take`,assign:`Assign`,tag:`Tag`,close:`Complete`,"assign.title":{one:`Assign {count} conversation`,other:`Assign {count} conversations`},"assign.hint":`Snoozed conversations move to this agent and stay snoozed.`,"assign.how":`Handover`,"assign.offer":`Offer now, then to colleagues`,"assign.keep":{one:`Keep for them for {count} hour`,other:`Keep for them for {count} hours`},"assign.kept":`They return to the queue after that time, or when the customer writes. Reply deadlines stop. Live chats cannot wait, and are offered now.`,"tag.title":{one:`Tag {count} conversation`,other:`Tag {count} conversations`},"tag.name":`Tag`,"close.title":{one:`Complete {count} conversation`,other:`Complete {count} conversations`},"close.hint":`Open chats end for the customer too, and unanswered ones move to Needs follow-up. Selected follow-ups are dismissed. That cannot be undone, except in the team inbox.`,"close.none":`None`,results:`Results`,"results.running":`Working on {number} of {total}…`,"results.done":`{done} of {total} succeeded`,"results.hide":`Hide results`,"done.taken":`Taken`,"done.transferred":`Transferred to {name}`,"done.offered":`Queued for {name}, or else the next available agent`,"done.moved":`Kept for {name}`,"done.tagged":`Tagged {name}`,"done.closed":`Completed`,"done.dismissed":`Follow-up dismissed`,"done.left":`Still open, because a colleague is in it`,"failed.notYours":`Take this conversation first.`,"failed.taken":`{name} has taken this conversation in the meantime.`,"failed.unread":`Skipped: the customer has written again`,"failed.woken":`This conversation is no longer snoozed.`,"failed.ended":`This conversation has already ended.`,"failed.target":`This queue or agent cannot serve the conversation.`,unreadable:`Take this conversation to read it.`,withBot:`With the bot`,"withBot.hint":`Your reply takes over.`,takeOver:`Take over`,reopen:`Reopen`,loading:`Loading…`,pages:`List pages`,page:`Page {number}`,"page.empty":`This page has no entries.`,previous:`Previous`,next:`Next`,"contacts.search":`Search`,"contacts.example":`Name, email, phone or customer number`,"contacts.count":{one:`{count} contact`,other:`{count} contacts`},"contacts.paged":`This list is unsorted, because there are too many contacts. Search to find a person.`,"contacts.first":`The first {count} matches. Type more to narrow them.`,"contacts.none":`No contacts match.`,"contacts.empty":`No contacts yet. Customers appear here when they identify themselves, or when an admin imports them.`,"contacts.type":`Type the start of a name, or an email address, phone number or customer number.`,"view.team":`Team`,"view.open":`Open`,"view.snoozed":`Snoozed`,"view.go":`Go to {name}`,"empty.team":`Nobody is waiting for the team.`,"empty.open":`No conversations are open.`,"empty.snoozed":`No conversations are snoozed.`,"empty.filtered":`Nothing in this list matches.`,omitted:`Live chats not shown: {count}.`,"group.queued":`In the queue`,"group.live":`Live chats`,"group.mentions":`Mentions`,"group.waiting":`Needs reply`,"group.bot":`With the bot`,"group.answered":`Replied`,"group.snoozed":`Snoozed`,"group.follow_up":`Needs follow-up`,"status.open":`Open`,"status.late":`Waiting over {time}`,"status.overdue":`Overdue`,mentioned:`Mentioned`,unread:`Unread`,more:`Show more`,search:`Search this list`,"search.all":`Search all conversations`,filter:`Filter`,"filter.state":`Status`,"filter.queue":`Queue`,"filter.service":`Service`,"filter.channel":`Channel`,"filter.agent":`Agent`,"filter.unit":`Unit`,"filter.tag":`Tag`,checked:`Only the first {count} conversations were checked. Show more checks the next ones.`,"filter.web":`Web chat`,"filter.any":`Any`,"filter.remove":`Remove filter: {label}`,"select.none":`Clear selection`,spam:`Spam`,"done.assigned":`Assigned to {name}`,undo:`Undo`,"done.undone":`Open again`,"done.merged":`Merged into another conversation`,"merge.open":`Open that conversation`,"reopen.silently":`Reopen without a message`,"note.add":`Add a note`,"note.text":`Internal note`,merge:`Merge`,"merge.title":`Merge into another email`,"merge.hint":`This conversation closes. Its messages and later replies appear in the one that you choose. A merge cannot be undone.`,"merge.none":`This customer has no other open email on this channel.`,"merge.confirm":`{source} and {target} are the same person. Replies go only to {target}.`,"merge.unverified":`{address} (not verified)`,"done.spam":`Marked as spam`,conversation:`Conversation`,gone:`This conversation does not exist, or you do not have access to it.`,erased:`This conversation was erased. Its messages and files no longer exist.`},{de:()=>I(()=>import(`./inbox-de.js`),[],import.meta.url)})
;function tf(e,{consult:t,mode:n,agent:r}){let i=e.facts.value.consults.some(e=>!e.agent&&`agent`in e.target&&e.target.agent===r)
,a=(e,t)=>({name:e,label:Y(`colleague.${e}Whom`,{name:k(r)}),run:t})
;return[...n===`consult`&&!i?[a(`conference`,()=>e.request({op:`consult`,agent:r,mode:`conference`}))]:[],a(`transfer`,()=>e.request({op:`transfer`,agent:r})),a(`remove`,()=>e.request({op:`end_consult`,consult:t}))]}
function nf({one:e,consult:t}){let n=[`consult`,`transfer`,`end_consult`].some(t=>e.isPending(t))
;return g(`div`,{class:`colleague-actions`,role:`group`,"aria-label":k(t.agent),children:tf(e,t).map(({name:e,label:t,run:r})=>g(N,{small:!0,title:t,disabled:n,onClick:r,children:Y(`colleague.${e}`)},e))})}
function rf({one:e,consult:{consult:t,mode:n,target:r}}){let i=gs(r)
;return g(`li`,{children:[g(aa,{icon:nt}),g(`span`,{class:`grow cut`,children:i}),g(`span`,{class:`small-text soft`,children:Y(`people.invited.${n}`)}),fl(e.facts.value)&&g(N,{bare:!0,small:!0,"aria-label":Y(`colleague.cancelWhom`,{name:i}),onClick:()=>e.request({op:`end_consult`,consult:t}),children:Y(`notes.later`)})]})}
var af=B(async()=>(await I(async()=>{let{InviteDialog:e}=await import(`./collaboration-InviteDialog.js`)
;return{InviteDialog:e}},__vite__mapDeps([0,1,2]),import.meta.url)).InviteDialog)
,of=B(async()=>(await I(async()=>{let{Articles:e}=await import(`./assist-assist.js`)
;return{Articles:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).Articles)
,sf=B(async()=>(await I(async()=>{let{AssistBar:e}=await import(`./assist-assist.js`)
;return{AssistBar:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).AssistBar)
,cf=B(async()=>(await I(async()=>{let{Summary:e}=await import(`./assist-assist.js`)
;return{Summary:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).Summary)
,lf=B(async()=>(await I(async()=>{let{Translation:e}=await import(`./assist-assist.js`)
;return{Translation:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).Translation)
,uf=B(async()=>(await I(async()=>{let{ActionCards:e}=await import(`./actions-actions.js`)
;return{ActionCards:e}},__vite__mapDeps([10,11,1,2,12,13,14]),import.meta.url)).ActionCards)
,df=B(async()=>(await I(async()=>{let{ActionPanel:e}=await import(`./actions-actions.js`)
;return{ActionPanel:e}},__vite__mapDeps([10,11,1,2,12,13,14]),import.meta.url)).ActionPanel)
,ff=B(async()=>(await I(async()=>{let{EmailBox:e}=await import(`./email-email.js`)
;return{EmailBox:e}},__vite__mapDeps([15,16,1,2,4,5,6,7,8,17]),import.meta.url)).EmailBox)
,pf=B(async()=>(await I(async()=>{let{NewMessage:e}=await import(`./email-email.js`)
;return{NewMessage:e}},__vite__mapDeps([15,16,1,2,4,5,6,7,8,17]),import.meta.url)).NewMessage)
,mf=B(async()=>(await I(async()=>{let{ReplyRecipients:e}=await import(`./email-email.js`)
;return{ReplyRecipients:e}},__vite__mapDeps([15,16,1,2,4,5,6,7,8,17]),import.meta.url)).ReplyRecipients)
,hf=B(async()=>(await I(async()=>{let{KeyList:e}=await import(`./commands-KeyList.js`)
;return{KeyList:e}},__vite__mapDeps([18,1,2,19]),import.meta.url)).KeyList)
,gf=B(async()=>(await I(async()=>{let{Palette:e}=await import(`./commands-Palette.js`)
;return{Palette:e}},__vite__mapDeps([20,1,2,21,5,6,7,22,4,8,23,19]),import.meta.url)).Palette)
,_f=B(async()=>(await I(async()=>{let{ParkDialog:e}=await import(`./parking-ParkDialog.js`)
;return{ParkDialog:e}},__vite__mapDeps([24,1,2]),import.meta.url)).ParkDialog)
,ep=B(async()=>(await I(async()=>{let{AwayDialog:e}=await import(`./list-AwayDialog.js`)
;return{AwayDialog:e}},__vite__mapDeps([25,1,2]),import.meta.url)).AwayDialog)
,tp=B(async()=>(await I(async()=>{let{BulkBar:e}=await import(`./inbox-BulkActions.js`)
;return{BulkBar:e}},__vite__mapDeps([26,1,2,27]),import.meta.url)).BulkBar)
,np=B(async()=>(await I(async()=>{let{Reply:e}=await import(`./followUps-Reply.js`)
;return{Reply:e}},__vite__mapDeps([28,1,2,4,5,6,7,8,16,17,29]),import.meta.url)).Reply)
,rp=B(async()=>(await I(async()=>{let{AfterClose:e}=await import(`./corrections-AfterClose.js`)
;return{AfterClose:e}},__vite__mapDeps([30,1,2,5,6,7,31]),import.meta.url)).AfterClose)
,ip=B(async()=>(await I(async()=>{let{MergeDialog:e}=await import(`./corrections-MergeDialog.js`)
;return{MergeDialog:e}},__vite__mapDeps([32,1,2,4,5,6,7,8,31]),import.meta.url)).MergeDialog)
,ap=B(async()=>(await I(async()=>{let{Routing:e}=await import(`./routing-Routing.js`)
;return{Routing:e}},__vite__mapDeps([33,34,1,2,35]),import.meta.url)).Routing)
,op=B(async()=>(await I(async()=>{let{Finder:e}=await import(`./search-search.js`)
;return{Finder:e}},__vite__mapDeps([36,1,2,4,5,6,7,8,21,22,23,37]),import.meta.url)).Finder)
,sp=B(async()=>(await I(async()=>{let{ItemSheet:e}=await import(`./search-search.js`)
;return{ItemSheet:e}},__vite__mapDeps([36,1,2,4,5,6,7,8,21,22,23,37]),import.meta.url)).ItemSheet)
,cp=B(async()=>(await I(async()=>{let{Matches:e}=await import(`./search-search.js`)
;return{Matches:e}},__vite__mapDeps([36,1,2,4,5,6,7,8,21,22,23,37]),import.meta.url)).Matches)
,lp=B(async()=>(await I(async()=>{let{RecordDetails:e}=await import(`./search-search.js`)
;return{RecordDetails:e}},__vite__mapDeps([36,1,2,4,5,6,7,8,21,22,23,37]),import.meta.url)).RecordDetails)
,up=B(async()=>(await I(async()=>{let{Directory:e}=await import(`./inbox-Directory.js`)
;return{Directory:e}},__vite__mapDeps([38,1,2,21,5,6,7,22,4,8,23,27]),import.meta.url)).Directory)
,dp=B(async()=>(await I(async()=>{let{SavedViews:e}=await import(`./preferences-SavedViews.js`)
;return{SavedViews:e}},__vite__mapDeps([39,1,2,40]),import.meta.url)).SavedViews)
,fp=B(async()=>(await I(async()=>{let{SaveView:e}=await import(`./preferences-SavedViews.js`)
;return{SaveView:e}},__vite__mapDeps([39,1,2,40]),import.meta.url)).SaveView)
,pp=B(async()=>(await I(async()=>{let{NotificationsDialog:e}=await import(`./preferences-Notifications.js`)
;return{NotificationsDialog:e}},__vite__mapDeps([41,1,2,40,42,43]),import.meta.url)).NotificationsDialog)
,mp=[`mine`,`team`,`open`,`snoozed`,`follow_up`,`all`]
,$=L(()=>[...mp,`contacts`].find(e=>e===u.value.view)??`mine`)
,hp=()=>matchMedia(`(max-width: 720px)`).matches
;function gp(e){let t=Object.keys(u.peek()).filter(e=>e!==`open`||hp())
;return{...Object.fromEntries(t.map(e=>[e,``])),view:e}}
var _p={waiting:`team`,parked:`snoozed`}
;function em(){let[e,t=``,n]=location.hash.slice(1).split(`/`)
;e===`contacts`&&j(gp(e)),e===`inbox`&&j({...gp(_p[t]??t),...n&&{open:n}})
}
em(),addEventListener(`hashchange`,em);
var tm={mine:tn,team:la,open:fe,snoozed:nt,follow_up:mr,all:ln}
,nm=({queue:e})=>t.value||!!O.value?.queues.some(t=>t.pull&&t.queue===e)
,rm=e=>e.board.value?.waiting.filter(t=>nm(t)&&!e.isActive(t.session))??[]
;function im(e){let{queues:t=[],unattended:n=0,follow_ups:r=0}=e.board.value??{}
,{waiting:i,answered:a,filing:o}=e.order.value
,s=e.lists.assigned.value.filter(({status:e,unread:t,mentioned:n})=>e!==`parked`||t||n)
;return{mine:i.length+a.length+o.length+s.length,team:t.filter(nm).reduce((e,t)=>e+t.waiting,n),follow_up:r}}
function am({desk:e}){let n=im(e)
,r=e.lists.unread.value.length>0||e.order.value.waiting.length>0
,i=t.value||!!e.board.value?.unattended||y()
;return g(`nav`,{class:`inbox-views`,"aria-label":Q(`views`),children:[mp.filter(e=>e!==`open`||i).map(e=>{let t=tm[e]
;return g(`a`,{...ra(gp(e)),"aria-current":e===$.value?`true`:void 0,children:[g(t,{}),g(`span`,{class:`cut`,children:Q(`view.${e}`)}),!!n[e]&&g(`span`,{class:e===`mine`&&r?`count`:`number`,children:n[e]})]},e)}),g(dp,{})]})}
function om(e,t=``){let n=(e?.agents??[]).filter(({agent:e,disabled:n})=>e!==t&&!n)
,r=(e?.queues??[]).map(({queue:e})=>fm(e,n))
;return n.sort((e,t)=>Number(cm(e))-Number(cm(t))),[...r.map(e=>({...e,status:`${e.hint} · ${e.status}`})),...n.map(um)]}
var sm=({state:e,load:t,capacity:n})=>e===`ready`?t<n:e!==`not_ready`&&e!==`signed_out`
,cm=({state:e})=>e===`signed_out`
;function lm(e,{unit:t,here:n},r){let i=[...n.values()].filter(({audience:e})=>e===`all`).map(({agent:e})=>e)
,a=(e?.agents??[]).filter(({agent:e,units:n,disabled:a})=>!a&&n.includes(t)&&![r,...i].includes(e))
,o=(e?.queues??[]).filter(e=>e.unit===t)
;return[...a.filter(e=>!cm(e)).map(um),...o.map(({queue:e})=>fm(e,a)),...a.filter(cm).map(um)]}
function um(e){let{agent:t,nick:n,skills:r,queues:i}=e
;return{value:`agent ${t}`,label:_i(e),hint:[st(r),i.map(K).join(`, `)].filter(Boolean).join(` · `),target:{agent:t},status:gt(e)||dm(e),disabled:cm(e),warning:sm(e)?``:Y(`transfer.agentAway`,{name:P(n||t)})}}
function dm({state:e,load:t,capacity:n}){return e===`signed_out`?Y(`invite.signedOut`):e!==`ready`&&e!==`not_ready`?``:`${Y(e===`ready`?`own.ready`:`own.notReady`)} · ${Y(`invite.load`,{load:t,capacity:n})}`}
function fm(e,t){let n=re.value?dr.value?.[e]:void 0
,r=n??t.some(t=>t.queues.includes(e)&&sm(t))
,i=n??t.filter(({state:t,queues:n})=>t===`ready`&&n.includes(e)).length
;return{value:`queue ${e}`,label:K(e),hint:Y(`transfer.queue`),target:{queue:e},status:Y(`invite.available`,{count:i}),disabled:!1,warning:r?``:Y(`transfer.queueAway`)}}
function pm(e){return e.code===`not_signed_in`?Y(`invite.notSignedIn`):e.code===`at_capacity`?Y(`invite.atCapacity`):V(e)}
var mm=5
;async function hm(e,t,n){let r=[]
,i=``
;for(let t=0
;t<mm&&(t===0||i);t+=1){let t=await E(`GET /v1/threads/{thread}`,{path:{thread:e},query:{through:n,cursor:i}})
;r.push(...t.records),i=t.cursor??``
}let a=r.findIndex(e=>e.session===t)
;return(a<0?r:r.slice(0,a)).reverse()}
function gm({one:e,thread:t}){let{data:n}=si(()=>hm(t,e.session,e.facts.peek().isOwnStart?``:e.through),e.session)
;return n.value?.length?g(`nav`,{class:`thread row`,"aria-label":Y(`thread.title`),children:[g(`span`,{class:`small-text soft`,children:Y(`thread.title`)}),n.value.map(t=>g(N,{bare:!0,small:!0,"aria-current":e.past.value?.session===t.session?`true`:void 0,onClick:()=>e.past.value=t,children:[b(t.started),` `,ie(t.started)]},t.session))]}):null}
var _m={session:``,seq:0,nick:``,status:`active`,at:``,service:``,queue:null,channel:null,agent:null,workbin:null,tags:[],overdue:!1,readable:!0,unread:!1,mentioned:!1,undelivered:!1}
,eh=({status:e})=>e===`active`||e===`wrap_up`
;function th({mentioned:e,inbox:t,agent:n,unread:r},i){return!!(e||(t?t.unread&&(n??i)===i:r))}
var nh=({status:e,at:t,inbox:n})=>e===`waiting`?t:n?.waiting_since??null
,rh=({at:e,inbox:t})=>t?.last_activity??e
;function ih({waiting:e,open:t}){let n=t.filter(({state:e,agent:t})=>e===`online`||t).map(e=>({...e,status:e.state===`online`?e.agent?`active`:`unassigned`:`wrap_up`}))
;return[...e.map(e=>({...e,status:`waiting`})),...n].map(e=>({..._m,...e,nick:e.nick??``,at:e.since,overdue:!!e.overdue}))}
function ah(e){let{session:t,service:n,queue:r,channel:i=null,tags:a=[],started:o}=e
,s=e.ended?e.state===`closed`?`closed`:`wrap_up`:e.parked?`parked`:`open`
,c=e.inbox?e.inbox.assignee:e.last_agent??e.agents.at(-1)??null
;return{..._m,session:t,service:n,queue:r,channel:i,tags:a,at:o,status:s,agent:c,nick:e.contact.name??``}}
var oh=[`state`,`queue`,`service`,`channel`,`agent`,`unit`,`tag`]
,sh=e=>Object.fromEntries(oh.flatMap(t=>e[t]?[[t,e[t]]]:[]))
,ch=e=>[...oh,`text`].some(t=>e[t])
;function lh(e,t){let{nick:n,subject:r,preview:i,queue:a,service:o,tags:s}=e
,c=e.agent??e.workbin?.match(/^agent:(.*)/)?.[1]
,l=t.state===`late`&&e.status===`waiting`&&nr(e.at).heat===`hot`
,u=t.state===`overdue`&&e.overdue
,d=l||u?t.state:e.status
,f={tag:s.find(e=>e===t.tag),state:d,queue:a,service:o,agent:c,channel:e.channel??`web`,unit:F(o)?.unit}
,p=[n,r,i?.text,a&&K(a),c&&k(c),...s.map(C)]
,m=z(t.text??``).split(/\s+/)
;return oh.every(e=>!t[e]||t[e]===f[e])&&m.every(e=>z(p.join(` `)).includes(e))}
var uh=[`queued`,`live`,`mentions`,`waiting`,`bot`,`answered`,`snoozed`,`follow_up`]
;function dh(e,t){return t&&e.mentioned?`mentions`:e.status===`open`?nh(e)?`waiting`:e.inbox?.with_bot?`bot`:`answered`:e.status===`parked`?t&&e.unread?`waiting`:`snoozed`:e.status===`follow_up`?`follow_up`:e.status===`waiting`?`queued`:`live`}
function fh(e,t){let n=e=>Date.parse(nh(e)??e.inbox?.last_activity??``)||0
,r=[...new Map(e.map(e=>[e.session,e])).values()].sort((e,t)=>n(e)-n(t))
;return uh.map(e=>[e,r.filter(n=>dh(n,t)===e)]).filter(([,e])=>e.length>0)}
var ph=3e5
;function mh({desk:e,session:t,name:n,channel:r,class:i,badges:a,wait:o,time:s,children:c}){let l=e.chosen.value===t
;return g(`li`,{class:`listed`,children:[g(`a`,{class:`line ${i} ${l?`here`:``}`,"aria-current":l?`true`:void 0,"data-session":t,...ra({open:t},()=>e.choose(t)),children:[g(go,{channel:r??void 0}),g(`span`,{class:`name`,children:[g(`b`,{class:`cut`,dir:`auto`,children:n}),a]}),o?g(hh,{...o}):g(`span`,{class:`time`,children:s}),c]}),g(`label`,{class:`select`,children:g(`input`,{type:`checkbox`,"aria-label":Q(`select`,{name:n}),checked:e.bulk.selected.value.includes(t),onChange:({currentTarget:n})=>e.bulk.select([t],n.checked)})})]})}
function hh({since:e,due:t,isOverdue:n}){let r=Date.parse(e)
,i=n?1:(nn.value-r)/(t?Date.parse(t)-r:ph)
,a=i>=1?`hot`:i>=2/3?`warm`:``
;return g(R,{children:[g(`span`,{class:`time wait ${a}`,children:cn(ri(e))}),g(`span`,{class:`tide ${a}`,style:{"--t":i.toFixed(2)}})]})}
var gh=({agent:e,workbin:t})=>e?ca(e):t?ce(t):``
;function _h({session:e,readable:n,status:r,preview:i}){let a=U(null)
,o=n&&!i&&(r!==`follow_up`||t.value||y())
;return G(()=>{let t=o
;return _o(e,()=>t).then(e=>{t&&(a.value=e),t&&e?.isSample&&(so.value=!0)
}),()=>{t=!1
}},[e,o,r===`unassigned`,pa.value]),a.value}
function eg({desk:e,entry:t,found:n}){let{session:i,status:a,queue:o,channel:s,preview:c,overdue:l}=t
,u=_h(t)
,d=t.subject||u?.subject
,f=nh(t)
,p=th(t,e.agent)
,m=e.chosen.value!==i&&e.store.get(`session.${i}.draft.all`)
,h=[o?K(o):T(t.service),...t.tags.map(C)]
,_=n?.result||t.inbox?.with_bot&&Q(`withBot`)||(n||a===`wrap_up`)&&Q(`status.${a}`)
;return g(mh,{desk:e,session:i,name:r(sr(t.nick)||sr(u?.nick)||n?.alias,i),channel:s,class:`${p?`unread`:``} ${n?`hit`:``}`,wait:f?{since:f,due:t.inbox?.reply_by,isOverdue:l}:null,time:g(`time`,{dateTime:rh(t),children:n?.time??lr(rh(t))}),badges:g(R,{children:[t.mentioned?g(`span`,{class:`count mention`,children:Q(`mentioned`)}):p&&g(`span`,{class:`dot on`,children:g(`span`,{class:`unseen`,children:Q(`unread`)})}),t.undelivered&&g(`span`,{class:`overdue`,children:Y(`followUp.undelivered`)}),t.action_unknown&&g(`span`,{class:`overdue`,children:Y(`followUp.action`)}),l&&g(`span`,{class:`overdue`,children:Y(`line.overdue`)})]}),children:[d&&g(`span`,{class:`last subject cut`,dir:`auto`,children:d}),n?.snippets||t.readable&&g(`span`,{class:`last opening cut`,dir:`auto`,children:[m?g(`b`,{class:`draft`,children:[Y(`line.draft`),` `]}):c?.from_customer===!1&&g(mr,{size:`small`}),m||c?.from_customer===!1?ss(m||(c?.text??``)):(c??u)?.text]}),g(`span`,{class:`details`,children:[g(po,{channel:s??void 0,bare:!0}),g(`span`,{class:`cut grow`,children:h.filter(Boolean).join(` · `)}),g(`span`,{class:`cut end`,children:[_,($.value!==`mine`||t.agent!==e.agent)&&gh(t)].filter(Boolean).join(` · `)})]})]})}
var tg=`finish`
,ng=`finish-menu`
;function rg({one:e}){return g(`span`,{class:`own complete`,children:[g(N,{small:!0,icon:x,"aria-label":Y(`finish.go`),disabled:e.isPending(`conclude`),onClick:ig,children:g(`span`,{class:`word`,children:Y(`finish.go`)})}),g(v,{id:ng,label:Y(`finish.long`),icon:te,form:!0,children:g(ag,{one:e})})]})}
var ig=()=>document.querySelector(`#${tg}`)?.requestSubmit()
;function ag({one:e}){let{service:t,disposition:n,phase:r}=e.facts.value
,i=U(``)
,a=function(e){return(O.value?.services.find(t=>t.service===e)?.dispositions??[]).map(e=>({value:e,label:c(e)}))}(t)
,s=e.draft(`result`)
,u=e.draft(`finish`)
,d=e.isPending(`conclude`)
,f=t=>{let n=String(new FormData(t).get(`disposition`)??``).trim()
,r=p(a,n)
;if(t.closest(`[popover]`)?.togglePopover(!!n&&a.length>0&&!r),n&&a.length&&!r){let e=a.map(({label:e})=>P(e)).slice(0,8)
;i.value=Y(`finish.unknown`,{name:P(n),names:e.join(`, `)});
return}let o=r?.value??n
,s=String(new FormData(t).get(`note`)??``).trim()
;e.complete({...o?{disposition:o}:{},...s?{note:s}:{}})
}
;return g(`form`,{id:tg,class:`conclude`,onSubmit:e=>{e.preventDefault(),f(e.currentTarget)
},children:[g(it,{name:`disposition`,label:Y(`finish.result`),choices:a,text:s.value,hint:n&&c(n),onText:e=>{s.value=e,i.value=``
},trouble:i.value}),g(_,{label:Y(`finish.note`),name:`note`,lines:2,value:u.value,onInput:({currentTarget:e})=>u.value=e.value}),e.hasModel&&g(cf,{session:e.session,note:u,isAutomatic:r===`wrap-up`}),g(N,{type:`submit`,primary:!0,icon:x,disabled:d,children:[d?l(`talk.sending`):Y(`finish.go`),` `,g(`kbd`,{children:X(`finish`)})]}),F(t)?.inbox&&g(`div`,{class:`row`,children:[g(N,{bare:!0,small:!0,disabled:d,popovertarget:`finish-menu`,onClick:()=>e.complete({dismiss:!0}),children:Y(`finish.noReply`)}),g(N,{bare:!0,small:!0,icon:o,disabled:d,popovertarget:`finish-menu`,onClick:()=>e.complete({spam:!0}),children:Y(`finish.spam`)})]})]})}
function og({desk:e,one:t}){let{phase:n,isClosed:r,audience:i,invitedAs:a,service:o,completing:s,inbox:c}=t.facts.value
;return n===`taking`?g(`p`,{class:`done`,children:Y(`done.taking`,{name:P(t.name)})}):n===`wrap-up`&&i===`all`&&!a?g(`div`,{class:`done wrap-up`,children:[g(`p`,{children:Y(`done.file`)}),g(ag,{one:t})]}):s?g(ug,{desk:e,one:t,text:Q(s.outcome===`spam`?`done.spam`:`done.closed`),children:g(N,{disabled:e.pulling.value.has(t.session),onClick:()=>void e.pull(t.session,c?.assignee),children:Q(`undo`)})},`completing`):r?g(R,{children:[g(rp,{desk:e,one:t}),g(cg,{desk:e,one:t})]}):o?g(lg,{desk:e,one:t}):null}
function sg({model:e}){let t=e.events.value.findLast(({type:e})=>e===`delivery_recorded`)
;return t?.type===`delivery_recorded`&&t.outcome===`retrying`}
function cg({desk:e,one:t}){let n={session:t.session}
,{disposition:r,phase:i,mergedInto:a}=t.facts.value
,{error:o,run:s}=er()
,l=U(null)
,u=le(()=>e.board.value?.follow_ups).value
,d=i===`reading`||$.value===`follow_up`
,{data:f,problem:p}=si(async()=>d?E(`GET /v1/follow-ups/{session}`,{path:n}):null,`${d}`,`${u} ${t.model.events.value.length}`)
;if(f.value&&f.value.entry.reason!==`action`)return g(np,{desk:e,one:t,title:Y(`followUp.${sg(t)?`delayed`:f.value.entry.reason}`),reach:p.value?void 0:f.value.reach,problem:p.value?.details,onClose:()=>e.choose(null)});if(a)return g(ug,{desk:e,one:t,text:Q(`done.merged`),children:!e.only&&g(N,{onClick:()=>e.choose(a),children:Q(`merge.open`)})});if(l.value)return g(np,{desk:e,one:t,reach:l.value,isReopening:!0,onClose:()=>l.value=null});let m=async()=>l.value=await E(`GET /v1/records/{session}/reach`,{path:n})
;return g(ug,{desk:e,one:t,text:r?Y(`done.as`,{result:P(c(r))}):Y(`done.done`),children:[!e.only&&!ic(t.model.events.value)&&g(N,{onClick:()=>void s(m),children:Q(`reopen`)}),g(na,{text:o.value})]})}
function lg({desk:e,one:n}){let{session:r}=n
,{parked:i,assigned:a,queue:o,phase:s}=n.facts.value
,c=si(()=>E(`GET /v1/inbox/{session}`,{path:{session:r}}),r,`${i?.seq} ${a} ${o}`).data.value
,l=c&&[Q(`status.${c.status}`),gh(c)].filter(Boolean).join(` · `)
,u=!!i||c?.status===`parked`
,d=t.value&&!e.only&&(s===`reading`||$.value!==`mine`)
,f=u||d||c?.status===`waiting`&&nm(c)
,p=hn(`inbox`,`watch`,e.isServing)
;return g(ug,{desk:e,one:n,text:i?Y(`done.parked`,{due:lr(i.due)}):l??``,children:[d&&g(R,{children:[g(N,{bare:!0,title:Y(`done.whyLong`),onClick:()=>n.dialog.value=`routing`,children:Y(`done.why`)}),g(`a`,{class:`button`,...p,href:`${p.href}?monitor=${r}`,children:Y(`done.coach`)})]}),f&&g(N,{primary:s===`reading`,disabled:e.pulling.value.has(r),onClick:()=>void e.pull(r,a),children:u?Y(`workbin.resume`):Q(a?`takeOver`:`take`)})]})}
function ug({desk:e,one:t,text:n,children:r}){let i=W(null)
,a=t.facts.value.phase===`done`
;return G(()=>{a&&document.activeElement===document.body&&i.current?.querySelector(`button`)?.focus()
},[]),g(`div`,{ref:i,class:`done row`,children:[g(`span`,{class:`grow`,children:n}),a&&g(dg,{desk:e,one:t,primary:!0}),a&&g(N,{onClick:()=>e.close(t.session),children:Y(`done.close`)}),r]})}
function dg({desk:e,one:t,primary:n=!1}){let i=e.conversations.value.get(e.order.value.waiting[0]??``)
,a=e.lists.listed.value.filter(({session:e,status:n})=>e!==t.session&&n===`open`)
,o=a.find(({session:t})=>t===e.lists.near(1))??a[0]
,s=i??(o&&{session:o.session,name:r(o.nick,o.session)})
;return!s||e.only?null:g(N,{primary:n,small:!n,class:`next`,onClick:()=>e.choose(s.session),children:g(`span`,{class:`cut`,children:Y(`done.next`,{name:P(s.name)})})})}
var fg=(e,t)=>{switch(e.type){case`queued`:case`offered`:case`away`:case`back`:case`stopped`:return null;case`identified`:return t.events.peek().find(({type:e})=>e===`identified`)?.seq===e.seq?null:nc(e,t);case`joined`:return e.party.role===`customer`?null:nc(e,t);case`concluded`:return e.agent===mn.value?.agent?null:nc(e,t);case`disposition`:return nc({...e,code:c(e.code)},t);default:return nc(e,t)}}
,pg=36e5
,mg=8
,hg=720*pg
;function gg(e){let t=new Date(e+2*pg-1).setMinutes(0,0,0)
,n=t=>{let n=new Date(e)
;return n.setDate(n.getDate()+t),n.setHours(mg,0,0,0)}
,r=(8-new Date(e).getDay())%7
;return[t,n(1),n(r>1?r:r+7)]}
var _g=e=>new Date(e-new Date(e).getTimezoneOffset()*6e4).toISOString().slice(0,16)
;function e_({one:e}){return g(v,{label:Y(`park.go`),icon:nt,worded:!0,children:[g(`p`,{class:`small-text soft`,children:Y(`park.hint`)}),gg(nn.value).map((t,n)=>g(N,{bare:!0,disabled:e.isPending(`park`),"aria-label":Y(`park.until`,{due:lr(t,nn.value)}),onClick:()=>e.park({due:new Date(t).toISOString()}),children:lr(t,nn.value)},n)),g(N,{bare:!0,icon:pe,onClick:()=>e.dialog.value=`park`,children:Y(`park.options`)})]})}
var t_=e=>O.value?.agents.filter(({units:t,disabled:n})=>t.includes(e)&&!n)??[]
;function n_({agent:e,nick:t},n){let r=n.some(n=>n.agent!==e&&[n.agent,n.nick].map(z).includes(z(t)))
;return t&&!r?t:e}
var r_=e=>e.split(/(?:^|[\s(,;])@(?=\S)/).slice(1)
;function i_(e,t){let n=r_(e).map(z).flatMap(e=>{let n=t=>t!==``&&e.startsWith(z(t))&&!/^[-_.@]?[\p{L}\p{N}]/u.test(e.slice(z(t).length))
;return t.filter(({agent:e,nick:t})=>n(e)||n(t)).flatMap(e=>[e.agent,n_(e,t)].filter(n).map(({length:t})=>({agent:e.agent,length:t}))).sort((e,t)=>t.length-e.length)[0]?.agent??[]})
;return[...new Set(n)]}
var a_={mentions:20,words:5}
,o_=(e,t)=>r_(e).slice(0,a_.mentions).flatMap(e=>{let n=e.match(/[\p{L}\p{M}\p{N}]+/gu)?.slice(0,a_.words)??[]
,r=n.map((e,t)=>n.slice(0,t+1).join(` `))
;return r.filter((e,n)=>r.slice(0,n).every(t))})
,s_=e=>/(?:^|[\s(,;])@(\S*|\S+(?: [^\s@]*){1,4})$/.exec(e)?.[1]
;function c_(e,t){if(!e.includes(` `))return t;let n=z(e)
;return e.endsWith(` `)&&t.some(({agent:e,nick:t})=>e===n||z(t)===n)?[]:t.filter(({nick:t})=>` ${z(t)}`.includes(` ${n}${e.endsWith(` `)?` `:``}`))}
var l_=`agent `
,u_=`queue `
,d_=`step `
,f_=e=>(F(e)?.steps??[]).map(({step:e,title:t})=>({value:d_+e,label:t,group:Y(`transfer.step`)}))
,p_=`transfer`
;function m_({one:e}){let t=U(``)
,n=U(``)
,r=e.draft(`transfer`)
,i=U(!0)
,a=U(!1)
,o=rn(t.value,a.value)
,s=om(O.value,mn.value?.agent)
,c=e=>s.filter(({value:t})=>t.startsWith(e))
,l=[...c(u_),...f_(e.facts.value.service),...c(l_)]
,u=l.some(({value:e})=>e.startsWith(d_))
,d=a=>{let o=new FormData(a)
,s=String(o.get(`target`)??``).trim()
,c=p(l,s)??l.find(({value:e})=>e.slice(6).toLowerCase()===s.toLowerCase())
;if(!c){let e=l.map(({label:e})=>P(e)).slice(0,8)
;n.value=Y(`transfer.unknown`,{name:P(s),names:e.join(`, `)});
return}let u=function(e,t){return e.startsWith(d_)?{step:e.slice(5),return:t}:e.startsWith(l_)?{agent:e.slice(6)}:{queue:e.slice(6)}}(c.value,i.value)
;e.forget(`transfer`),r.value.trim()&&e.model.thread.post({op:`note`,text:r.value.trim()}),e.model.thread.post({op:`transfer`,...u}),r.value=``,t.value=``,n.value=``,a.closest(`[popover]`)?.hidePopover()
}
;return g(v,{id:p_,label:Y(`transfer.go`),icon:ea,worded:!0,form:!0,onToggle:e=>{a.value=e,e||([t.value,n.value]=[``,``])
},children:g(`form`,{class:`transfer`,onSubmit:e=>{e.preventDefault(),d(e.currentTarget)
},children:[g(it,{name:`target`,label:Y(u?`transfer.toOrStep`:`transfer.to`),empty:o,choices:l,text:t.value,onText:e=>{t.value=e,n.value=``
},trouble:n.value}),g(`p`,{class:`availability`,role:`status`,children:p(s,t.value)?.warning}),p(l,t.value)?.value.startsWith(d_)&&g(`label`,{class:`row`,children:[g(`input`,{type:`checkbox`,checked:i.value,onChange:({currentTarget:e})=>i.value=e.checked}),Y(`transfer.return`)]}),g(_,{label:Y(`transfer.note`),name:`word`,lines:2,value:r.value,onInput:({currentTarget:e})=>r.value=e.value}),e.hasModel&&a.value&&g(cf,{session:e.session,note:r,isAutomatic:!0,isTemporary:!0}),g(N,{type:`submit`,primary:!0,children:Y(`transfer.go`)})]})})}
var h_=30
;function g_({inbox:e,unit:t,service:n},r){let i=e?.assignee
,a=(e,t,n,r)=>({value:e,label:t,status:n,request:r})
,o=t_(t).filter(({agent:e})=>e!==r&&e!==i)
,s=O.value?.queues.filter(e=>e.unit===t)??[]
;return[...i===r?[]:[a(r,Y(`assign.me`),``,{op:`pull`,...i&&{from:i}})],...o.map(e=>a(e.agent,_i(e),gt(e)||(e.state===`signed_out`?Y(`invite.signedOut`):``),{op:`transfer`,agent:e.agent})),...s.map(({queue:e})=>a(e,K(e),Y(`assign.queue`),{op:`transfer`,queue:e})),...(F(n)?.steps??[]).map(({step:e,title:t})=>a(e,t,Y(`transfer.step`),{op:`transfer`,step:e}))]}
function __({one:e,me:t}){let n=U(``)
,r=U(!1)
,i=rn(n.value,r.value,e.facts.value.unit)
,a=e.facts.value.inbox?.assignee
,o=g_(e.facts.value,t)
,s=h(o,n.value).slice(0,h_)
;return g(v,{id:p_,class:`assign`,label:Y(`assign.title`),text:a?k(a):Y(`assign.go`),icon:tn,worded:!0,onToggle:e=>{r.value=e,e||(n.value=``)
},children:[g(`input`,{class:`field`,"aria-label":Y(`assign.find`),placeholder:Y(`assign.find`),value:n.value,onInput:({currentTarget:e})=>n.value=e.value,onKeyDown:t=>{let[n]=h(o,t.currentTarget.value)
;t.key===`Enter`&&!t.isComposing&&n&&(t.preventDefault(),ne(p_),e.request(n.request))
}}),s.map(({label:t,status:n,request:r})=>g(N,{bare:!0,onClick:()=>e.request(r),children:[g(`bdi`,{class:`cut`,children:t}),` `,g(`span`,{class:`soft small-text`,children:n})]},JSON.stringify(r))),s.length===0&&g(`p`,{class:`soft`,children:i})]})}
function e1({one:e,isServing:t}){return g(v,{label:Y(`more.title`),icon:ui,children:[t&&g(N,{bare:!0,onClick:()=>e.model.thread.post({op:`close`}),children:Y(`more.close`)}),g(N,{bare:!0,onClick:()=>e.leave(),children:Y(t?`more.leave`:`more.leaveCoaching`)})]})}
function t1({desk:e}){let t=e.order.value.waiting.length
;return e.only?null:g(N,{bare:!0,small:!0,class:`back`,"aria-label":Y(`sheet.back`,{count:t}),onClick:()=>e.choose(null,!1),children:[g(mi,{class:`back-arrow`}),t||``]})}
function n1({desk:e,one:n,onPerson:r}){let{phase:i,invitedAs:a,inbox:s,isClosed:c,data:l}=n.facts.value
,u=fl(n.facts.value)
,{value:d}=n.model.events
,f=fn(()=>l[`customer.subject`]||lo(d).text,[d])
,p=ts(n.model).value.isEmail&&!!l[`customer.subject`]
,h=d[0]?.type===`created`&&!!d[0].forwarded_from
,_={name:``,identifiers:[],channel:ro(d),forward:{model:n.model,subject:l[`customer.subject`]??``,through:n.through}}
,v=W(null)
;return G(()=>{hp()&&!e.only&&!document.activeElement?.offsetParent&&v.current?.focus()
},[n]),g(`header`,{children:[g(t1,{desk:e}),g(`div`,{class:`grow`,children:[g(`h2`,{class:`cut`,dir:`auto`,tabIndex:-1,ref:v,children:n.name}),!p&&g(`p`,{class:`topic cut`,dir:`auto`,title:f,children:f})]}),p&&g(`p`,{class:`topic subject`,dir:`auto`,title:f,children:f}),g(`div`,{class:`actions`,children:[u&&!s&&g(N,{bare:!0,small:!0,icon:m,iconLabel:Y(`invite.go`),title:Y(`invite.long`),onClick:()=>n.dialog.value=`invite`}),u&&_a(O.value?.channels,_).length>0&&g(N,{bare:!0,small:!0,icon:fi,iconLabel:J(`email.forward`),onClick:()=>e.newMessage.value=_}),u&&s&&!h&&cr(_.channel)?.kind===`email`&&g(N,{bare:!0,small:!0,icon:ei,iconLabel:Q(`merge`),title:Q(`merge.title`),onClick:()=>n.dialog.value=`merge`}),u&&s&&g(__,{one:n,me:e.agent}),!s&&(u||i===`reading`&&!c&&t.value)&&g(m_,{one:n}),n.canPark&&g(e_,{one:n}),u&&s&&g(N,{bare:!0,small:!0,icon:o,"aria-label":Y(`finish.spam`),onClick:()=>n.complete({spam:!0}),children:Q(`spam`)}),u&&g(rg,{one:n}),i===`open`&&a&&g(N,{small:!0,onClick:()=>n.leave(),children:Y(`colleague.leave.${a}`)}),i===`open`&&!a&&!s&&g(e1,{one:n,isServing:u})]}),g(N,{small:!0,class:`fold`,icon:lt,iconLabel:Y(`person.title`),onClick:r})]})}
function r1({one:e,past:t}){return g(R,{children:[g(`p`,{class:`notice quiet`,children:[g(`span`,{class:`grow`,children:Y(`past.title`,{service:T(t.service),day:a(t.started)})}),g(N,{small:!0,onClick:()=>e.past.value=null,children:Y(`past.back`)})]}),g(i1,{session:t.session,through:e.through},t.session)]})}
function i1({session:e,through:t}){let n=U(null)
,r=U(``)
;return G(()=>(tc(e,t).then(e=>n.value=e,e=>r.value=e instanceof ta?V(e.details):String(e)),()=>n.peek()?.dispose()),[e]),n.value?g(oo,{model:n.value,describe:fg,through:t}):g(`p`,{class:`roll waits`,role:`status`,children:r.value||Y(`past.loads`)})}
var a1=36e5
,o1=(e,t)=>e.kind===t.kind&&e.value===t.value
,s1=({kind:e})=>e===`snooze`||e===`complete`
,c1=(e,t)=>dc(t,e.facts.value.unit)||t.kind===`snooze`&&!e.canPark
,l1=e=>JSON.parse(e.draft(`macro`).value||`[]`)
;function u1(e,t){e.draft(`macro`).value=t.length?JSON.stringify(t):``
}
function d1(e,t){let n=[...l1(e).filter(e=>!t.some(t=>o1(e,t))),...t]
;return[...n.filter(e=>!s1(e)),...n.filter(s1).slice(-1)]}
var f1=(e,t)=>u1(e,d1(e,t))
;function p1(e,{kind:t,value:n},r=e.lastShown,i=!1){t===`add`||t===`remove`?e.request({op:`tags`,[t]:[n]}):t===`complete`?e.complete({after:r,with_reply:i}):t===`snooze`?e.park({after:r,...n&&{due:new Date(_r.now()+Number(n)*a1-6e4).toISOString()}}):e.request({op:`transfer`,[t]:n})
}
function m1(e,t){let{tags:n,queue:r,inbox:i}=e.facts.value
,a={kind:`agent`,value:i?.assignee??e.agent}
;return t.flatMap(({kind:e,value:t})=>e===(n.includes(t)?`remove`:`add`)?[{kind:e===`add`?`remove`:`add`,value:t}]:e===`queue`&&i?[{kind:e,value:r},a]:e===`agent`&&i?[a]:[])}
var h1=e=>JSON.parse(e.draft(`uploads`).value||`[]`)
,g1=(e,t)=>e.draft(`uploads`).value=t.length?JSON.stringify(t):``
;async function _1({size:e,name:t,...n}){let r=n.response?new File([],t):await un({id:n.id,name:t,size:e})
,i=!r&&{error:{code:`file_gone`,status:410}}
;return{...n,kept:n.id,file:r??new File([],t),sent:0,...i}}
async function e0(e,t){let{files:n}=e.model
;if(!n||!t.length)return;n.enqueue(await Promise.all(t.map(_1)));
let r=t.map(({id:e})=>e)
,i=n.uploads.subscribe(t=>{let n=r.filter(e=>!t.some(({kept:t})=>t===e))
;n.length&&(r=r.filter(e=>!n.includes(e)),g1(e,h1(e).filter(({id:e})=>!n.includes(e))),_n(),r.length||i())
})
}
var t0=e=>e0(e,h1(e))
,n0=/!\[([^\]\n]*)\]\(file:(\d+)\)/g
,r0=1/3
,i0=e=>e.replace(/[^\p{L}\p{N}]/gu,``)
;function a0({text:e,isDeleted:t},n){let[r,i]=[i0(e),i0(n)]
;return(r.match(/.{1,5}/gu)?.filter(e=>i.includes(e))??[]).join(``).length>=r.length*(t?1:r0)}
var o0=(e=[],t=[])=>[...new Map([...e,...t].map(e=>[e.toLowerCase(),e])).values()]
,s0=(e,t)=>e.replace(n0,(e,n,r)=>t(Number(r))?`![${n}](file:${t(Number(r))})`:``)
,c0=class{constructor(e,t,n=`all`){let r=n=>oi(e,`${t}.${n}`)
;this.scope=t,this.text=r(n),this.listed=r(`files.${n}`),this.file=r(`file`),this.content=r(`content`),this.chosen=r(`email`),this.attempt=r(`attempt`),this.choices=r(`choices`),this.quote=r(`quote`),this.armed=r(`steps`);
let i=[this.file,this.chosen,this.content,this.choices,this.quote,this.armed]
;this.all=[this.text,this.listed,...n===`all`?i:[]]
}
get files(){return sn(this.listed.value)}
get options(){return JSON.parse(this.chosen.value||`{}`)}
get parts(){return this.all.map(({value:e})=>e)}
get isEmpty(){return!this.text.value.trim()&&!this.file.value&&this.files.length===this.deleted.length}
cc(e){return this.options.cc??this.options.firstCc??uo(e[`staff.email_cc`]).filter(co)}
get macro(){return JSON.parse(this.armed.value||`{"steps":[],"text":""}`)}
get steps(){let{macro:e}=this
;return e.steps.length&&a0(e,this.text.value)?e.steps:[]}
setMacro(e){this.armed.value=e.steps.length?JSON.stringify(e):``
}
followText(){this.setMacro({...this.macro,isDeleted:!this.steps.length})
}
keyOf(e=null){let[t=``,n]=this.attempt.value.split(`
`)
;return n===this.submitted(e)?t:``}
submitted(e){return JSON.stringify([this.parts.slice(0,4),e])}
header(e=null){let t=this.keyOf(e)||M()
;return this.attempt.value=`${t}
${this.submitted(e)}`,{"Idempotency-Key":t}}
change(e){this.chosen.value=JSON.stringify({...this.options,...e}).replace(/^{}$/,``)
}
addFiles(e,t){let n=e.map(e=>({...hr(e),...t?.(e)&&{isInline:!0}}))
;return this.listed.value=hi([...this.files,...n]),n}
get deleted(){let e=[...this.text.value.matchAll(n0)].map(([,,e])=>Number(e)-1)
;return this.files.flatMap(({isInline:t},n)=>t&&!e.includes(n)?n:[])}
dropDeleted(){for(let e
 of this.deleted.reverse())this.removeFile(e)
}
removeFile(e){pt(()=>{this.listed.value=hi(this.files.filter((t,n)=>n!==e)),this.text.value=s0(this.text.value,t=>t===e+1?0:t>e?t-1:t)
}),_n()
}
takeFiles(){let{files:e}=this
;return this.listed.value=``,e}
clear(){pt(()=>{for(let e
 of this.all)e.value=``;
this.all.includes(this.chosen)&&(this.attempt.value=``)
})
}
restore([e=``,t=``,n=``,r=``,...i]){let[a,o]=[sn(t),this.options]
,s=JSON.parse(r||`{}`)
;pt(()=>{this.text.value=[e,s0(this.text.value,e=>e+a.length)].filter(Boolean).join(`
`),this.listed.value=hi([...a,...this.files]),this.file.value||=n,this.change({...s,...o.cc&&r&&{cc:o0(s.cc??s.firstCc,o.cc)},...o.bcc&&{bcc:o0(s.bcc,o.bcc)}});
for(let[e,t]
of this.all.slice(4).entries())t.value=i[e]||t.value
})
}
}
;function l0(e,t){let n=e.written(`all`)
,{parts:r,steps:i}=n
;return f1(e,i),n.clear(),e.trouble.value=``,{after:t,parts:r,undo:m1(e,i)}}
function u0(e,t){let n=e.draft(`sent`)
;n.value=JSON.stringify([...JSON.parse(n.value||`[]`),t]),p0(e)
}
function d0(e,{scope:t,parts:n,undo:r=[]}){(t?new c0(e.store,t):e.written(`all`)).restore(n),e.draft(`macro`).value=``;
for(let t
 of r)p1(e,t);
e.to.value===`staff`&&(e.trouble.value=J(`email.undone`));
let i=t&&e.desk.open?.(t.split(`.`)[1]??``,`visit`)
;i&&(i.trouble.value=J(`email.forwardUndone`),e.desk.chosen?.peek()===e.session&&e.desk.choose?.(i.session))
}
function f0(e){e.draft(`attempt`).value&&e.written(`all`).keyOf()&&(e.trouble.value=J(`email.unconfirmed`)),t0(e);
for(let t
 of[e.model.events,e.isSending])t.subscribe(()=>p0(e))
}
function p0(e){let{model:t}=e
,n=e.draft(`attempt`).value&&!e.isSending.value&&e.written(`all`).keyOf()
,r=n&&t.events.value.find(({id:e})=>e===n)
;r&&u0(e,l0(e,r.seq-1));
let i=e.draft(`sent`)
;if(!i.value)return;let{deliveries:a}=ts(t).value
,o=t.events.value.filter(({seq:n,by:r,by_staff:i})=>a.has(n)&&(i===e.agent||t.isMine(r)))
,s=[]
,c=JSON.parse(i.value).filter(n=>{let[r,...i]=o.filter(({seq:e})=>e>n.after)
,{status:c=`sending`,reason:l}=a.get(r?.seq??0)??{}
;if(c!==`skipped`||l!==`cancelled`)return[`sending`,`retrying`].includes(c)&&!e.facts.value.isClosed;s.push(n);
let[,u=``,d]=n.parts
,f=r&&`envelope`in r?[]:i.slice(0,sn(u).length+ +!!d)
;for(let{seq:e}
of f)a.get(e)?.status===`sending`&&t.thread.post({op:`retract`,seq:e});
return!1})
,l=i.value
;i.value=c.length?JSON.stringify(c):``;
for(let t
 of s)d0(e,t);
i.value!==l&&_n()
}
function m0(e,t,n){for(let r
 of[`all`,`staff`]){let[i,a]=[new c0(e.store,`session.${t}.draft`,r),e.written(r)]
;if(!i.parts.some(Boolean))continue;let o=o0(a.cc(n),i.cc({}))
;i.quote.value=``,a.restore(i.parts),r===`all`&&a.change({cc:o}),i.clear()
}}
var h0=e=>JSON.parse(e)
;function g0({name:e}){return g(`p`,{class:`row grow`,children:[g(oe,{}),g(`span`,{class:`cut`,dir:`auto`,children:e})]})}
function _0({file:e}){return e.value?g(`div`,{class:`row attached`,children:[g(g0,{name:h0(e.value)[1]}),g(N,{bare:!0,small:!0,iconLabel:Y(`responses.noFile`),icon:q,onClick:()=>e.value=``})]}):null}
var ev={choices:5,letters:24}
;function tv(e,t){if(e)return JSON.parse(e);let n=t.split(`
`).map(e=>e.trim()).filter(Boolean)
;if(n.length)return{type:n.length<=ev.choices&&n.every(e=>e.length<=ev.letters)?`quick_replies`:`list`,items:n.map((e,t)=>({id:String(t+1),title:e}))}}
function nv(e,t){return!t||![`quick_replies`,`list`].includes(t.type)||ds(e,t)!==e?e:`${e}
${sc(t.items.map(({title:e=``})=>e))}`}
var rv=(e,t)=>e.facts.peek().inbox?{unless_answered:!0,after:t}:void 0
;function iv(e,t,n=[],r=e.lastShown){let{inbox:i,last:a,customer:o}=e.facts.value
,s=n.find(t=>c1(e,t))
,[c]=t.files.flatMap((n,r)=>{let i=!t.deleted.includes(r)&&e.model.files?.check(n).error
;return i?`${P(n.name)}: ${V(i)}`:[]})
,l=!!i&&n.some(s1)&&a?.by===o&&a.seq>r
;l&&(e.draft(`began`).value=``);
let u=l?V({code:`unread_messages`,status:409}):``
;return e.trouble.value=s?cc(`macro.blocked`,{step:lc(s)}):c??u,e.trouble.value!==``}
async function av(e,t){if(e.isSending.peek())return;let n=e.written(`all`)
,r=t.next?[{kind:t.next===`park`?`snooze`:`complete`,value:``}]:[]
,i=d1(e,n.steps).length>0
,{steps:a}=n
;n.text.value.trimEnd()!==t.text&&(n.text.value=t.text),n.setMacro({steps:a,text:t.text});
let o=()=>!iv(e,n,i?d1(e,[...a,...r]):[],t.after)
,s=!n.isEmpty
,c=s&&t.channel?.kind===`email`
;if(!o())return;let l=i?{...t,next:null}:t
,u=+!!i
;e.takingSteps.value+=u;
try{let n=c?await cv(e,l,async()=>!i||ue().then(o)):null
;if(!(n??await lv(e,l,s))||(l.next&&!n&&e.finishAfterReply(l.next,t.after),!i))return;f1(e,r),await sv(e,t.after,s)
}finally{e.takingSteps.value-=u
}}
async function ov(e,t){let n=e.written(`all`)
,{steps:r,text:i}=n.macro
;e.model.resend(t),r.length&&i&&t.frame.text?.startsWith(i)&&(n.setMacro({steps:[],text:``}),f1(e,r),await dv(e,e.model.thread.outbox.at(-1)?.frame.id??``)&&await sv(e,e.lastShown,!0))
}
async function sv(e,t,n){for(let[r]=l1(e)
;r;[r]=l1(e)){if(p1(e,r,t,n),!await dv(e,e.model.thread.outbox.at(-1)?.frame.id??``))return;let i=r
;u1(e,l1(e).filter(e=>!o1(e,i)))
}}
async function cv(e,t,n){e.isSending.value=!0;
try{if(!await n())return!1;let r=await(await I(async()=>{let{sendWholeReply:e}=await import(`./email-email.js`)
;return{sendWholeReply:e}},__vite__mapDeps([15,16,1,2,4,5,6,7,8,17]),import.meta.url)).sendWholeReply(e,t)
;if(r!==null||!t.channel?.cc)return r;let i={[no]:e.written(`all`).cc(e.facts.value.data).join(`, `)}
;return await dv(e,e.model.thread.post({op:`data`,set:i}))&&null}finally{e.isSending.value=!1
}}
async function lv(e,{text:t,channel:n,after:r},i){let[a,o]=[e.written(`all`),rv(e,r)]
,{macro:s,quote:c,parts:l}=a
,u=tv(a.content.value,a.choices.value)
,d={audience:`all`,...c.value&&{reply_to:Number(c.value)},...o,...n?.kind===`email`&&n.cc&&{cc:a.cc(e.facts.value.data)},...u&&{content:u}}
,f=nv(t,u).trimStart()&&e.model.send(nv(t,u),d)
,p=uv(e,a,`all`,o)
,m={...l0(e,e.lastShown),parts:l}
;e.draft(`began`).value=``;
let h=(await Promise.all([p,dv(e,f)])).every(Boolean)
;return h&&i&&n?.kind===`email`&&u0(e,m),!h&&s.steps.length&&!e.model.files?.uploads.value.some(({error:e})=>e)&&(u1(e,[]),a.setMacro({...s,isDeleted:!0})),h}
async function uv(e,t,n=`all`,r){let[i,a]=n===`all`&&t.file.value?h0(t.file.value):[]
;return i&&(t.file.value=``),await function(e,t){return g1(e,[...h1(e),...t]),e0(e,t)}(e,[...i&&a?[{id:M(),name:a,size:0,response:i}]:[],...t.takeFiles()].map(e=>({...e,audience:n,guard:r}))),dv(e,``)}
function dv({model:e},t){let n=()=>e.thread.outbox.find(({frame:e})=>e.id===t)
,r=n()
;return new Promise(t=>{let i=A(()=>{e.outbox.value;
let[a,o]=[n(),e.files?.uploads.value??[]]
,s=!a&&!!r&&!r.tried||a?.state===`refused`||o.some(({error:e})=>e)
;!s&&(a||o.length>0)||(queueMicrotask(()=>i()),t(!s))
})
})}
var fv=5
,pv=8e3
;function mv(e,t){let n=U(``)
,r=t.length>0?document.querySelector(`#write`):null
,i=r?.value===e.value?r.selectionStart:e.value.length
,a=n.value===e.value?void 0:s_(e.value.slice(0,i))
,o=a===void 0?[]:h(c_(a,t).map(e=>({...e,value:e.agent,label:e.nick||e.agent})),a).slice(0,fv)
,s=n=>{r&&n&&(r.setRangeText(`${n_(n,t)} `,i-(a?.length??0),i,`end`),e.value=r.value,c.moveTo(0))
}
,c=me({id:`mentions`,count:o.length,picks:({key:e})=>e===`Enter`||e===`Tab`,onPick:e=>s(o[e]),onDismiss:()=>n.value=e.value})
;return{onKey:e=>o.length>0&&!e.isComposing&&!e.altKey&&c.onKey(e),suggestions:o.length>0&&g(`div`,{id:`mentions`,class:`menu choices`,role:`listbox`,"aria-label":Y(`mention.title`),children:o.map((e,t)=>g(`div`,{...c.option(t),children:[g(`bdi`,{children:e.label}),` `,g(`span`,{class:`soft small-text`,children:e.agent})]},e.agent))}),list:c.activeId?{id:`mentions`,row:c.activeId}:void 0}}
function hv({one:{model:e},me:t}){let n=e instanceof se?Object.entries(e.composing.value):[]
,r=new Set([...n.filter(([,e])=>nn.value-e<pv).map(([e])=>e),...[...e.typists.value.keys()].flatMap(t=>e.party(t)?.agent??[])])
;r.delete(t);
let i=[...r].map(e=>P(k(e))).join(`, `)
;return g(`div`,{"aria-live":`polite`,children:i&&g(`p`,{class:`notice replying`,children:Y(`sheet.replying`,{names:i,count:r.size})})})}
function gv({shown:e,lines:t,isOpen:n}){let r=tv(e.value,t.value)
;return!r&&!n.value?null:g(`div`,{class:`beside`,children:[e.value&&r?g(rs,{content:r}):g(`textarea`,{name:`choices`,class:`field`,dir:`auto`,rows:3,"aria-label":Y(`choices.lines`),placeholder:Y(`choices.lines`),value:t.value,ref:e=>{e&&!t.peek()&&e.focus()
},onInput:({currentTarget:e})=>{t.value=e.value
}}),g(N,{bare:!0,small:!0,iconLabel:Y(`choices.drop`),icon:q,onClick:()=>{e.value=``,t.value=``,n.value=!1
}})]})}
var _v=({model:e})=>e.outbox.value.some(({frame:e,state:t})=>e.op===`send`&&t===`refused`)
,ey=e=>e.takingSteps.value?e.written(`all`).steps:d1(e,e.written(`all`).steps)
;function ty({one:e}){let t=e.written(`all`)
,{macro:n}=t
;rr(()=>t.followText(),[t.text.value]),G(()=>void(n.steps.length&&ue()),[JSON.stringify(n.steps)]);
let r=ey(e)
,i=r.length===0&&_v(e)
,a=i?n.steps:r
;if(a.length===0)return null;let o=i||l1(e).length>0&&!e.takingSteps.value
,s=r=>{let i=e=>e.filter(e=>!o1(e,r))
;t.setMacro({...n,steps:i(n.steps)}),u1(e,i(l1(e))),e.trouble.value=``
}
;return g(`div`,{class:`tags macro`,role:o?`alert`:`status`,children:[g(`span`,{class:`small-text ${o?`failed`:`soft`}`,children:cc(o?i?`macro.held`:`macro.notDone`:`macro.also`)}),a.map(t=>{let n=lc(t)
;return g(`span`,{class:`chip ${c1(e,t)?`impossible`:``}`,children:[g(`span`,{class:`cut`,children:c1(e,t)?cc(`macro.impossible`,{step:n}):n}),g(`button`,{type:`button`,"aria-label":cc(`macro.drop`,{step:n}),disabled:e.isSending.value,onClick:()=>s(t),children:g(q,{size:`small`})})]},n)})]},o)}
var ny=e=>e.match(/(?:^|\n)\/([^\n/]*)$/)?.[1]??null
,ry=(e,t)=>e.replace(/\/[^\n/]*$/,()=>t)
,iy=class{constructor(e,t=``){this.found=n(null),this.at=n(0),this.typed=null,this.answer=Promise.resolve(),this.session=e,this.channel=t
}
look(e){e!==this.typed&&(this.typed=e,this.at.value=0,e===null?this.found.value=null:this.answer=this.ask(e))
}
async take(){return await this.answer,this.found.value?.[this.at.value]}
async ask(e){let{responses:t}=await E(`GET /v1/responses`,{query:{session:this.session,channel:this.channel,q:e}}).catch(()=>({responses:[]}))
;e===this.typed&&(this.found.value=t)
}
}
,ay=`responses`
;function oy(e,t,{isOn:n,takesSteps:r,channel:i=``}){let{text:a,content:o,file:s}=t
,c=fn(()=>new iy(e,i),[e,i])
,l=n?ny(a.value):null
;G(()=>c.look(l),[c,l]);
let u=fn(()=>{let e=!1
,n=!1
,i=async()=>{e=!0,c.look(ny(a.peek()));
let i=await c.take()
;i&&pt(()=>{a.value=ry(a.peek(),i.text),o.value=i.content?JSON.stringify(i.content):``,i.file&&(s.value=JSON.stringify([i.name,i.file])),r&&i.effects&&t.setMacro({steps:uc(i.effects),text:i.text})
}),i&&n&&setTimeout(()=>document.getElementById(`write`)?.closest(`form`)?.requestSubmit()),e=!1,n=!1
}
;return(t,r)=>{r&&e?n=!0:i()
}},[c,a,o,s,n])
,d=c.found.value?.length??0
,f=me({id:ay,count:d,at:c.at,picks:cs,onPick:u,followsPointer:!0})
;return{finder:c,list:f,onKey:e=>n&&ny(a.peek())!==null&&c.found.peek()?.length!==0&&f.onKey(e)}}
var sy=({effects:e})=>uc(e).map(lc).join(` · `)
;function cy({found:e,list:t,customer:n,channel:r,hasSteps:i}){let a=e[t.active]
;return g(`div`,{class:`responses`,children:[g(`div`,{id:ay,role:`listbox`,"aria-label":Y(`responses.title`),class:`found`,children:[e.map((e,n)=>g(`div`,{class:`response`,...t.option(n),children:[g(`b`,{class:`cut`,dir:`auto`,children:e.shortcut??e.name}),g(`span`,{class:`cut soft`,dir:`auto`,children:e.text||i&&sy(e)})]},e.name)),!e.length&&g(`p`,{class:`soft`,children:Y(`responses.none`)})]}),a&&g(ly,{one:i?a:{...a,effects:void 0},customer:n,channel:r})]})}
function ly({one:e,customer:t,channel:n}){let{text:r,content:i,file:a,effects:o}=e
,s=n?.capabilities&&ga(r,i,n.capabilities)
;return g(`div`,{class:`preview`,children:[r&&g(`p`,{class:`small-text soft`,children:Y(`responses.seen`,{name:t})}),r&&!s&&g(`div`,{class:`message mine last`,children:g(`div`,{class:`what`,children:[g(ls,{text:i?ds(r,i):r,markdown:!n||n.kind===`email`}),i&&g(rs,{content:i}),a&&g(g0,{name:a})]})}),n&&g(ha,{channel:n,text:r,content:i,hasFile:!!a}),o&&g(`p`,{class:`small-text`,children:`${cc(`macro.also`)} ${sy(e)}`}),g(`p`,{class:`small-text soft how`,children:[g(`kbd`,{children:`↑`}),` `,g(`kbd`,{children:`↓`}),` `,Y(`commands.choose`),` `,g(`kbd`,{children:`Enter`}),` `,Y(`responses.take`)]})]})}
function uy(e,t){let[n,r]=[e.draft(`began`),e.written(`all`)]
,{isEmpty:i}=r
;return rr(()=>{n.value=i?``:n.value||String(e.lastShown),t&&r.isEmpty===!!r.options.firstCc&&r.change({firstCc:r.isEmpty?void 0:r.cc(e.facts.value.data)})
}),()=>Math.min(Number(n.value)||1/0,e.lastShown)}
function dy({one:e,to:t,label:n,isOnly:r}){return g(`label`,{children:[g(`input`,{type:`radio`,name:`audience`,value:t,checked:r||e.to.value===t,onChange:()=>e.to.value=t}),t===`staff`&&g(li,{size:`small`}),g(`span`,{class:`cut`,children:n})]})}
function fy({desk:e,one:t,name:n,channel:r}){let{audience:i,inbox:a,unit:o,service:s,phase:c}=t.facts.value
,u=c!==`open`
,d=u||i!==`all`
,{to:f,isPromoted:p}=function(e,t){let n=U(!1)
,r=t?`staff`:e.to.value
;return rr(()=>{t&&(e.to.value=`staff`),(t||r===`all`)&&(n.value=t)
},[t,e.to.value]),{to:r,isPromoted:n.value&&!t&&r===`staff`}}(t,d)
,m=f===`staff`
,h=r?.kind===`email`&&!m
,_=h&&t.isSending.value
,v=P(n)
,y=U(!1)
,b=t.written(f)
,{text:x,content:S,choices:C,file:w,quote:T,files:ee}=b
,{finder:te,list:ne,onKey:re}=oy(t.session,b,{isOn:!m,takesSteps:!0})
,ie=!m&&ey(t).length>0
,ae=te.found.value
,E=es(r)
,D=m?null:E
,se=r?.templates.length&&!m?()=>t.dialog.value=`template`:void 0
,ce=m?void 0:tv(S.value,C.value)
,le=t.canPark&&!m&&!D
,ue=!!a&&le
,de=m&&(a||F(s)?.inbox)
;oa(e=>de?[``,...o_(x.value,e)]:[],o);
let fe=de?t_(o).filter(({agent:t})=>t!==e.agent):[]
,O=mv(x,fe)
,pe=i_(x.value,fe).map(k).join(`, `)
,me=W(null)
,he=e=>{me.current=e,document.getElementById(`write`)?.closest(`form`)?.requestSubmit(),me.current=null
}
,ge=uy(t,r?.kind===`email`)
,_e=fn(ge,[t.dialog.value])
,A=W(!1)
,et=()=>A.current?document.activeElement===document.body:e.wantsToWrite
;rr(()=>{let e=document.getElementById(`write`)
;et()&&e?.focus(),A.current||=!!e
},[h]);
let tt=ne.activeId?{id:ay,row:ne.activeId}:O.list
,nt=h&&!hp()?J(`email.hint`):l(`write.hint`)
,j=e=>{if(t.fresh.value=void 0,t.trouble.value=``,y.value=!1,document.getElementById(`write`)?.focus(),!m)return void av(t,{text:e,channel:r,after:ge(),next:me.current});if(iv(t,b))return;x.value=``;
let n=i_(e,fe)
;e&&(a||u||n.length>0)?t.model.thread.post({op:`note`,text:e,mentions:n}):e&&t.model.send(e,{audience:f}),ee.length&&uv(t,b,f)
}
;return g(`div`,{class:`writes`,children:[D&&g(da,{obstacle:D,onTemplate:se}),t.hasModel&&!ae&&!u&&g(sf,{one:t,onSend:m||D?void 0:j}),ae&&g(cy,{found:ae,list:ne,customer:v,channel:r,hasSteps:!0}),p&&g(`p`,{class:`notice`,role:`alert`,children:Y(`write.yours`,{name:v})}),g(hv,{one:t,me:e.agent}),O.suggestions,g(us,{id:`write`,class:m?`whispers`:``,draft:x,onKey:e=>{if(O.onKey(e)||re(e)||h&&!e.altKey&&!e.ctrlKey&&!e.metaKey)return!0;if(cs(e)&&(D||e.target.closest(`form`)?.reportValidity()===!1))return e.preventDefault(),!0;let t=e.isComposing?void 0:ol(e)?.name
;return!(t===`sendAndPark`&&le)&&!(t===`sendAndComplete`&&ue)?!1:(e.preventDefault(),he(t===`sendAndPark`?`park`:`conclude`),!0)},keepsDraft:!0,box:h?(e,n)=>g(ff,{draft:b,hint:nt,isSending:_,takesFocus:et,onKey:e,onInput:n,id:`write`,label:l(`write.label`),channel:t.facts.value.channel,model:t.model,list:tt,isReply:!0,onRemove:()=>t.trouble.value=``}):void 0,list:tt,disabled:D===`optedOut`,hint:m?Y(fe.length?`mention.hint`:`write.whisperHint`):nt,hasFiles:ee.length>b.deleted.length||ie,onSend:j,onTyping:n=>{m||e.socket.send({op:`typing`,session:t.session,on:n})
},before:g(R,{children:[g(`div`,{class:`row`,children:[g(`fieldset`,{class:`switch`,children:[g(`legend`,{class:`unseen`,children:Y(`write.to`)}),!d&&g(dy,{one:t,to:`all`,label:Y(`write.toCustomer`,{name:v})}),g(dy,{one:t,to:`staff`,label:Y(`write.toColleagues`),isOnly:d})]}),g(`span`,{class:`grow`}),m&&g(`span`,{class:`small-text soft cut`,children:pe?Y(`mention.notifies`,{names:pe}):Y(`write.unseen`,{name:v})})]}),!m&&g(mo,{model:t.model,channel:r,data:t.facts.value.data,children:r?.cc&&g(mf,{one:t})}),T.value&&!m&&g(`div`,{class:`row quoting`,children:[g(ns,{model:t.model,seq:Number(T.value)}),g(N,{bare:!0,small:!0,icon:q,iconLabel:J(`quote.drop`),onClick:()=>T.value=``})]})]}),after:g(R,{children:[!m&&g(gv,{shown:S,lines:C,isOpen:y}),!m&&g(_0,{file:w}),!m&&g(ty,{one:t}),!h&&g(fs,{files:ee,onRemove:e=>b.removeFile(e)}),g(na,{text:t.trouble.value}),r&&!m&&!h&&!D&&g(R,{children:[g(ha,{channel:r,text:x.value,content:ce,hasFile:w.value!==``||ee.length>0}),g(ao,{channel:r,text:x.value,content:ce})]}),g(`div`,{class:`row tools`,children:[!D&&!u&&!h&&g(is,{model:t.model,onFiles:e=>{b.addFiles(e),document.getElementById(`write`)?.focus()
},low:!0}),!m&&!h&&D!==`optedOut`&&g(R,{children:[g(N,{bare:!0,small:!0,icon:ai,iconLabel:Y(`responses.open`),onClick:()=>{ae||(x.value+=x.value?`
/`:`/`),document.getElementById(`write`)?.focus()
}}),g(N,{bare:!0,small:!0,iconLabel:Y(`choices.open`),icon:pn,"aria-pressed":y.value,onClick:()=>y.value=!y.value})]}),se&&!D&&g(N,{bare:!0,small:!0,icon:oe,iconLabel:J(`template.title`),onClick:se}),g(`span`,{class:`grow small-text soft cut key-hint`,children:!d&&!le&&!D&&Y(m?`write.back`:`write.how`,{key:X(`whisper`)})}),le&&g(N,{bare:!0,small:!0,class:`send-and-park`,title:X(`sendAndPark`),onClick:()=>he(`park`),children:g(`span`,{class:`cut`,children:Y(`park.send`)})}),ue&&g(N,{bare:!0,small:!0,class:`send-and-park`,title:X(`sendAndComplete`),onClick:()=>he(`conclude`),children:g(`span`,{class:`cut`,children:Y(`finish.send`)})}),g(N,{type:`submit`,primary:!0,small:!0,class:`send`,disabled:D!==null,children:[m?Y(`write.whisper`):l(_?`talk.sending`:`write.send`),` `,g(gn,{mirror:!0})]})]})]})}),r&&t.dialog.value===`template`&&g(ma,{templates:r.templates,onSend:e=>t.model.thread.post({op:`send`,...e,...rv(t,_e)}),onClose:()=>t.dialog.value=null})]})}
var py={transfer:`transfer.go`,conclude:`finish.go`,leave:`more.leave`,close:`more.close`,pull:`assign.me`,accept:`offer.accept`,consult:`invite.go`,end_consult:`colleague.remove`,park:`park.go`,tags:`tags.title`}
,my=(e,{frame:t})=>t.op===`consult`||t.op===`transfer`?pm(e):V(e)
;function hy(e){let t=py[e.frame.op]
;return fo(e)??(t?Y(t):e.frame.op)}
var gy=`conversation-tags`
;function _y({desk:e,one:t,onPerson:n}){let{model:r}=t
,{service:i,queue:a,phase:o,thread:s,audience:c,data:l,wasMentioned:d,isClosed:f}=t.facts.value
,p=io(r)
;t2(t);
let m=o===`open`&&c===`all`
,h=e=>{t.to.value=`all`,t.draft(`quote`).value=String(e),document.getElementById(`write`)?.focus()
}
,{name:_}=t
,v=fl(t.facts.value)
,y=v&&t.facts.value.inbox?.reply_due
,b=()=>t.dialog.value=null
,x=$.value===`all`&&!e.isActive(t.session)&&u.value.q
,S=[i&&T(i),a&&K(a)].filter((e,t,n)=>e&&n.indexOf(e)===t)
;return g(`section`,{class:`sheet`,"aria-label":Y(`sheet.title`,{name:_}),children:[g(n1,{desk:e,one:t,onPerson:n}),g(`div`,{class:`about`,children:[g(po,{channel:t.facts.value.channel}),p?.kind===`email`&&g(`bdi`,{class:`address cut`,children:ho(p.address)}),l[`system.spam_suspected`]&&g(`b`,{class:`suspected`,title:J(`email.spamWhy`),children:J(`email.spam`)}),ge(l)&&g(`span`,{class:`left-message`,children:Y(`sheet.leftMessage`)}),g(`span`,{class:`soft cut`,children:S.join(`, `)}),g(n2,{desk:e,one:t}),g(`span`,{class:`grow`}),y&&g(`span`,{class:`soft`,children:Y(`sheet.replyDue`,{due:lr(y)})})]}),x&&g(cp,{one:t,q:x}),s&&g(gm,{one:t,thread:s}),t.past.value?g(r1,{one:t,past:t.past.value}):g(oo,{model:r,describe:o===`reading`?nc:fg,canWrite:m||!!t.facts.value.completing,onQuote:m&&p?.capabilities?.quotes?h:void 0,Below:t.hasModel?lf:void 0,prefersText:!!x,unread:t.fresh.value,pinned:t.pinned.value,through:t.through,children:[g(oc,{model:r}),g(ms,{model:r,explain:my,describeWrite:hy,onEdit:(e,n)=>t.writeAgain(e,n),actions:e=>g(i2,{one:t,entry:e})}),g(ac,{model:r,explain:V})]}),!t.past.value&&g(uf,{desk:e,one:t}),g(a2,{desk:e,one:t}),o!==`open`&&g(og,{desk:e,one:t}),(o===`open`||d&&!f)&&g(e2,{desk:e,one:t,channel:p}),v&&t.dialog.value===`invite`&&g(af,{one:t,onClose:b}),v&&t.dialog.value===`park`&&g(_f,{one:t,onClose:b}),v&&p&&t.dialog.value===`merge`&&g(ip,{desk:e,one:t,address:p.address,onClose:b}),t.dialog.value===`routing`&&g(ap,{session:t.session,name:_,onClose:b})]})}
function e2({desk:e,one:t,channel:n}){let r=(cr(t.facts.value.channel)?.kind??`email`)===`email`
;return n===void 0&&r?g(`p`,{class:`done`,children:Q(`loading`)}):g(fy,{desk:e,one:t,name:t.name,channel:n??null})}
function t2(e){let{last:t,customer:n,inbox:r,channel:i}=e.facts.value
,a=(r||i)&&t?.by===n?t.seq:0
;G(()=>{let t=requestAnimationFrame(()=>{let t=document.querySelector(`.sheet .log [data-seq="${a}"]`)
,n=t?.closest(`.roll`)
;!t||!n||e.pinned.peek()||t.clientHeight<n.clientHeight/2||t.getBoundingClientRect().top>=n.getBoundingClientRect().top||(n.dispatchEvent(new Event(`scroll`)),t.scrollIntoView(),n.dispatchEvent(new Event(`scroll`)))
})
;return()=>cancelAnimationFrame(t)},[a])
}
function n2({desk:e,one:t}){let{tags:n,unit:r,phase:a,isClosed:o,completing:s}=t.facts.value
,c=a===`open`||a===`wrap-up`||!!s
;return g(rc,{id:gy,label:Y(`tags.title`),addLabel:Y(`tags.add`),tags:n,available:i(r),onChange:c?e=>t.request({op:`tags`,...e}):o?n=>H(`POST /v1/sessions/{session}/tags`,{path:{session:t.session},body:{id:M(),...n}}).then(()=>t.readLateEvents()).catch(t=>e.trouble.value=dn(t)):void 0})}
var r2=[410,413,422]
;function i2({one:e,entry:t}){let{state:n,tried:r,frame:i,refusal:a}=t
;return i.op===`send`?n===`refused`&&!r2.includes(a?.status??0)?g(N,{small:!0,onClick:()=>ov(e,t),children:Y(a?.code===`already_answered`?`pending.anyway`:`pending.again`)}):n!==`sending`||r?null:g(N,{bare:!0,small:!0,onClick:()=>e.writeAgain(e.model.withdraw(t),t),children:Y(`pending.back`)}):null}
function a2({desk:e,one:t}){let{closesAt:n,phase:r,here:i,customer:a,email:o,inbox:s,parked:c}=t.facts.value
,l=n?Math.max(0,(Date.parse(n)-nn.value)/1e3):0
;return di.value?r===`open`?s&&c?g(`p`,{class:`notice quiet`,children:[g(`span`,{class:`grow`,children:Y(`done.parked`,{due:lr(c.due)})}),g(N,{bare:!0,small:!0,onClick:()=>void e.pull(t.session,s.assignee),children:Y(`workbin.resume`)}),g(dg,{desk:e,one:t})]}):pl(t.facts.value)?g(`p`,{class:`notice quiet`,children:[g(`span`,{class:`grow`,children:[g(`b`,{children:[Q(`withBot`),`.`]}),` `,Q(`withBot.hint`)]}),g(N,{bare:!0,small:!0,onClick:()=>void e.pull(t.session,null),children:Q(`takeOver`)})]}):ml(t.facts.value)?g(`p`,{class:`notice overdue`,children:[g(d,{}),Y(`sheet.overdue`,{name:P(t.name)})]}):n?g(`p`,{class:`notice`,children:Y(`sheet.closes`,{time:cn(l)})}):i.get(a)?.away?g(`p`,{class:`notice quiet`,children:[g(o?fi:li,{}),Y(o?`sheet.awayEmail`:`sheet.away`,{name:P(t.name),email:P(o?.address??``)})]}):null:null:g(`p`,{class:`notice`,role:`status`,children:[g(ir,{}),g(`span`,{children:[g(`b`,{children:Y(`lost.since`,{time:fr(pi.value)})}),` `,Y(`lost.writeOn`)]})]})}
function o2(e){let{value:t}=e.facts
,n=fl(t)&&!t.inbox
,r=(t.phase===`open`||t.phase===`wrap-up`)&&i(t.unit).length>0
,a=n?t.consults.filter(({agent:e})=>e):[]
;return[n&&{label:Y(`invite.long`),icon:m,key:`invite`,run:()=>e.dialog.value=`invite`},e.canPark&&{label:Y(`park.long`),icon:la,key:`park`,run:()=>e.dialog.value=`park`},r&&{label:Y(`tags.add`),icon:_t,key:`tag`,run:()=>ne(`conversation-tags`)},...a.flatMap(t=>tf(e,t)).map(({label:e,run:t})=>({label:e,run:t,icon:tn}))].filter(e=>e!==!1).map(e=>({...e,group:`here`}))}
function s2(e){let t={name:``,identifiers:[]}
;return _a(O.value?.channels,t).length===0?[]:[{group:`others`,label:J(`new.title`),icon:fe,run:()=>e.newMessage.value=t}]}
var c2=[`break`,`lunch`,`after call work`,`training`]
;function l2(e){let t={break:`reason.break`,lunch:`reason.lunch`,"after call work":`reason.after`,training:`reason.training`,no_answer:`reason.noAnswer`}
;return Object.hasOwn(t,e)?Y(t[e]):e}
var u2=()=>O.value?.reasons.length?O.value.reasons:c2
;function d2({desk:e,onCommands:t}){let{value:n}=e.own
,{value:r}=e.wanted
,i=n?.state===`ready`
,a=e.socket.state.value===`connected`&&!r
,o=(r??n?.state)===`ready`?Y(`own.ready`):Y(`own.notReady`)
,s=!i&&n?.reason&&!r?`: ${l2(n.reason)}`:``
,c=y()?_e(e.agent):void 0
,l=c?gt(c):``
,u=!i&&l||`${o}${s}`
,d=U(!1)
,f=U(!1)
;return g(`header`,{children:[g(`span`,{class:`own`,children:[g(N,{id:`ready`,small:!0,"aria-pressed":i,title:Y(i?`own.rest`:`own.go`),onClick:()=>{_d(),e.go(i?`not_ready`:`ready`)
},children:[g(`span`,{class:`dot ${i&&a?`on`:``}`}),g(`span`,{class:`cut`,children:a||!n?g(`b`,{children:u}):Y(`own.unsure`,{state:u})})]}),g(v,{label:Y(`own.menu`),icon:te,children:[g(N,{bare:!0,onClick:()=>void e.go(`ready`),children:Y(`own.ready`)}),u2().map(t=>g(N,{bare:!0,onClick:()=>void e.go(`not_ready`,t),children:[Y(`own.notReady`),`: `,l2(t)]},t)),c&&g(N,{bare:!0,onClick:()=>d.value=!0,children:l||Y(`away.go`)}),g(N,{bare:!0,onClick:()=>f.value=!0,children:Y(`own.notifications`)})]})]}),d.value&&g(ep,{agent:e.agent,onClose:()=>d.value=!1}),f.value&&g(pp,{onClose:()=>f.value=!1}),g(`span`,{class:`grow`}),s2(e).map(({label:e,run:t})=>g(N,{bare:!0,small:!0,icon:dt,iconLabel:Y(`list.compose`),onClick:t},e)),g(N,{bare:!0,small:!0,class:`commands`,icon:ln,onClick:t,children:[g(`span`,{class:`unseen`,children:Y(`commands.title`)}),g(`kbd`,{children:X(`commands`)})]})]})}
function f2({desk:e}){let{state:t,reason:n}=e.own.value??{}
;return t!==`not_ready`||n!==`no_answer`?null:g(`div`,{class:`no-answer`,role:`alert`,children:[g(`p`,{children:Y(`own.noAnswer`)}),g(N,{small:!0,disabled:e.wanted.value!==null,onClick:()=>void e.go(`ready`),children:Y(`own.go`)})]})}
var p2=()=>document.getElementById(`write`)?.focus()
;function m2(e,t){return[...h2(e,t),...g2(e,t),..._2(e),...s2(e),...function(e){let t=e.lists.assigned.value.filter(({status:e})=>e===`parked`)
,n=(t,n)=>({session:i,nick:a})=>({group:`others`,label:Y(t,{name:r(a,i)}),icon:n,run:()=>void e.pull(i)})
;return[...t.map(n(`workbin.resumeWhom`,la)),...rm(e).map(n(`pull.takeWhom`,nt))]}(e)]}
function h2(e,t){let{value:n}=e.current
;if(!n)return[];let{phase:r,inbox:i}=n.facts.value
,a=fl(n.facts.value)
;return[a&&{group:`here`,label:Y(i?`assign.title`:`transfer.long`),icon:ea,key:`transfer`,run:()=>ne(`transfer`)},a&&{group:`here`,label:Y(`write.toColleagues`),icon:li,key:`whisper`,run:()=>function(e){let{value:t}=e.current
;t&&(t.to.value=t.to.value===`staff`?`all`:`staff`),p2()
}(e)},(a||r===`wrap-up`)&&{group:`here`,label:Y(`finish.long`),icon:x,key:`finish`,run:e4},...o2(n),a&&!!i&&{group:`here`,label:Y(`finish.spam`),icon:o,run:()=>n.complete({spam:!0})},a&&!i&&{group:`here`,label:Y(`more.close`),icon:q,run:()=>n.model.thread.post({op:`close`})},r===`open`&&!i&&{group:`here`,label:Y(a?`more.leave`:`more.leaveCoaching`),icon:he,run:()=>n.leave()},{group:`here`,label:Y(`person.long`),icon:an,key:`person`,run:()=>t.showPerson()},r===`done`&&{group:`here`,label:Y(`done.close`),icon:q,run:()=>e.close(n.session)}].filter(e=>e!==!1)}
function g2(e,t){let[n]=e.offers.value
,i=n?r(n.nick,n.session):``
;return[n!==void 0&&{group:`self`,label:Y(`offer.acceptWhom`,{name:i}),icon:x,key:`accept`,run:()=>e.accept(n)},n!==void 0&&{group:`self`,label:Y(`offer.declineWhom`,{name:i}),icon:q,key:`decline`,run:()=>e.decline(n)},{group:`self`,label:Y(`own.toggle`),icon:nt,key:`ready`,run:()=>function(e){e.go(e.own.value?.state===`ready`?`not_ready`:`ready`)
}(e)},...u2().map(t=>({group:`self`,label:`${Y(`own.notReady`)}: ${l2(t)}`,icon:nt,run:()=>void e.go(`not_ready`,t)})),...Object.keys(hd).filter(e=>e!==gd.value).map(e=>({group:`self`,label:Y(`sound.${e}`),icon:pr,run:()=>function(e){gd.value=e,md.set(`loudness`,e),ad(hd[e])
}(e)})),{group:`self`,label:Y(`keys.title`),icon:pn,key:`keys`,run:t.showKeys},{group:`self`,label:Y(`own.signOut`),icon:gn,run:()=>void ar()}].filter(e=>e!==!1)}
function _2(e){let t=t=>()=>{let n=e.lists.near(t)
;n&&e.choose(n)
}
,n=e.held.value.map(t=>{let{last:n}=t.facts.value
,r=n?`, ${n.text.slice(0,60)}`:``
;return{group:`others`,label:`${t.name}${r}`,icon:ia,run:()=>e.choose(t.session)}})
;return[{group:`others`,label:Y(`keys.next`),icon:te,key:`next`,run:t(1)},{group:`others`,label:Y(`keys.previous`),icon:sa,key:`previous`,run:t(-1)},...n,...e.lists.assigned.value.map(({session:t,nick:n,subject:i})=>({group:`others`,label:[r(n,t),i].filter(Boolean).join(`, `),icon:ia,run:()=>e.choose(t)})),...mp.map(e=>({group:`others`,label:Q(`view.go`,{name:Q(`view.${e}`)}),icon:pn,run:()=>j(gp(e),{step:!0})}))]}
function e4(){let e=document.getElementById(tg)
;e?.contains(document.activeElement)?ig():e?.checkVisibility()?e.querySelector(`input`)?.focus():ne(ng)
}
function t4({name:e,nth:t},n,r){let i={commands:r.showCommands,write:p2,part:n4}
;if(i[e])return i[e](),!0;if(e===`nth`&&t){let e=n.lists.near(t,!0)
;return e&&n.choose(e),e!==void 0}let a=m2(n,r).find(({key:t})=>t===e)
;return a?.run(),a!==void 0}
function n4(){let e=[document.querySelector(`.line.here`)?`.line.here`:`#ready`,`.roll`,`#write`,`.side button, .side input`].map(e=>document.querySelector(e)).filter(e=>e?.checkVisibility())
;e[(e.findIndex(e=>e?.closest(`aside, .roll, .composer`)?.contains(document.activeElement))+1)%e.length]?.focus()
}
function r4({desk:e}){return e.trouble.value?g(`p`,{class:`toast`,role:`alert`,children:[e.trouble.value,g(N,{bare:!0,small:!0,icon:q,iconLabel:Y(`trouble.close`),onClick:()=>e.trouble.value=``})]}):null}
function i4({one:e}){let{nick:t,contact:n,data:r}=e.facts.value
,{name:i}=e
,a=Object.entries(n).filter(([e,n])=>e!==`name`||n!==t)
;return g(`section`,{class:`contact-section`,children:[g(`div`,{class:`row who`,children:[g(aa,{name:i,class:`big`}),g(`div`,{class:`grow`,children:[g(`h2`,{dir:`auto`,children:i}),g(a4,{facts:e.facts.value})]})]}),g(`dl`,{class:`facts`,children:[...a,...Object.entries(r)].map(([e,t])=>g(gc,{name:e,value:t},e))})]})}
function a4({facts:{identity:e,link:t}}){let n=e!==``||t?.verified
;return g(`p`,{class:`small-text soft row`,children:[n?g(rt,{size:`small`,class:`proved`}):g(an,{size:`small`}),g(`span`,{class:`cut`,children:e?Y(`person.proved`,{identity:P(e)}):Y(n?`person.verified`:`person.said`)})]})}
function o4({desk:e,one:n}){let{link:r,nick:i,unit:a,contact:o,data:s,phase:c,channel:l,invitedAs:u,isClosed:d,inbox:f}=n.facts.value
,{session:p}=n
,m=n.through!==``
,h=m||!t.value?p:``
,_=t.value||m&&!d&&!n.facts.value.isOwnStart
,v=`${r?.seq} ${f?.assignee} ${c===`reading`}`
,y=fc(r?.contact_id??p,h,v,_)
,x=r?.previous
,{value:S}=y.profile.data
,C=l!==``&&!S&&(!_||!!y.profile.problem.value)
,{data:w}=si(async()=>C?fa(p):null,`${p} ${C}`)
,T=w.value?.address
,ee=T?[{kind:`channel`,scope:l,value:T,verified:!1}]:[]
,te={name:S?.attributes.name??i,identifiers:S?.identifiers??ee,channel:l}
;return g(hc,{contact:y,conversation:{session:p,name:n.name,unit:a,attributes:o,isOwnStart:!!n.facts.value.isOwnStart&&!_,revision:JSON.stringify([r?.seq,y.profile.data.value?.version,s])},status:g(a4,{facts:n.facts.value}),actions:g(eo,{recipient:te,onOpen:t=>e.newMessage.value=t}),rareActions:!u&&(c!==`reading`||t.value)&&g(to,{session:p,name:n.name,isOnChannel:l!==``,revision:d}),readOnly:!m&&!t.value,selected:n.past.value?.session,onOpen:t=>{h?n.past.value=t:e.choose(t.session)
},children:[T&&g(gc,{name:`channel`,value:ho(T)}),Object.entries(s).map(([e,t])=>g(gc,{name:e,value:t},e)),x&&g(mc,{label:Y(`person.previous`),children:[k(x.agent),`, `,b(x.at)]})]})}
function s4({one:e}){let{here:t,me:n,consults:i}=e.facts.value
,a=[...t.values()].filter(({role:e})=>e!==`flow`)
;if(a.length===0)return null;let o=({role:t,nick:n})=>t===`customer`?r(n,e.session):n??``
;return g(`section`,{children:[g(`h2`,{children:Y(`people.title`)}),g(`ul`,{class:`people`,children:[a.map(t=>g(`li`,{class:c4(t)?`unseen-by-customer`:``,children:[g(aa,{name:o(t),highlighted:t.party===n,...t.role===`bot`?{icon:ur}:{}}),g(`span`,{class:`grow cut`,dir:`auto`,children:t.party===n?Y(`people.you`):o(t)}),g(`span`,{class:`small-text soft`,children:l4(t,e)}),fl(e.facts.value)&&i.filter(({agent:e})=>e===t.agent).map(t=>g(nf,{one:e,consult:t},t.consult))]},t.party)),i.filter(({agent:e})=>!e).map(t=>g(rf,{one:e,consult:t},`invitation ${t.consult}`))]})]})}
var c4=({audience:e=`all`})=>e!==`all`
;function l4(e,t){if(e.away)return Y(`people.away`);if(t.model.typists.value.has(e.party))return Y(`people.writes`);let n=t.facts.value.consults.find(({agent:t})=>t===e.agent)
;return n?Y(`people.${n.mode}`):e.audience===`supervisors`?Y(`people.watches`):c4(e)?Y(`people.coaches`):e.role===`customer`?ec(t.model):e.party===t.facts.value.me?Y(`people.youAnswer`):Y(e.role===`bot`?`people.bot`:`people.answers`)}
function u4({desk:e,one:t,isOpen:n,onClose:r}){let{phase:i,isClosed:a,service:o,audience:s}=t.facts.value
;return g(`aside`,{tabIndex:0,class:`side ${n?`open`:``}`,"aria-label":Y(`person.title`),children:[g(N,{bare:!0,small:!0,class:`fold`,icon:q,iconLabel:Y(`person.close`),onClick:r}),i!==`taking`&&o?g(o4,{desk:e,one:t}):g(i4,{one:t}),i===`open`&&s===`all`&&!!O.value?.actions?.length&&g(df,{one:t},t.session),i===`open`&&F(o)?.assist&&g(of,{one:t}),!a&&g(s4,{one:t}),(!e.isActive(t.session)||$.value===`all`)&&!e.only&&g(lp,{one:t})]})}
var d4=()=>new URLSearchParams(location.hash.slice(1)).get(`session`)?.trim().toLowerCase()||null
,f4=n(d4())
;addEventListener(`hashchange`,()=>f4.value=d4());
function p4({desk:e,session:t}){G(()=>or(()=>e.socket.lastReceivedAt),[e]);
let n=U(!1)
,{value:r}=e.current
,i=e.offers.value.find(e=>e.session===t)
;return g(`div`,{class:`staff desk embedded`,children:[g(`main`,{children:[r&&!i?g(`div`,{class:`panel`,"data-phase":r.facts.value.phase,"data-session":t,children:[g(_y,{desk:e,one:r,onPerson:()=>n.value=!n.value}),g(u4,{desk:e,one:r,isOpen:n.value,onClose:()=>n.value=!1})]}):g(`section`,{class:`sheet wide`,"aria-label":Y(`empty.title`),children:g(`div`,{class:`empty`,children:i?g(`ul`,{"aria-label":Y(`offer.title`),children:g(ll,{offer:i,rings:!0,onAccept:()=>e.accept(i),onDecline:()=>e.decline(i)})}):g(`p`,{role:`status`,children:Y(`embedded.notYours`)})})}),g(r4,{desk:e})]}),e.newMessage.value&&g(pf,{desk:e,recipient:e.newMessage.value}),g(`footer`,{class:`status ${di.value?``:`lost`}`,children:[g(`h1`,{class:`unseen`,children:`Holdfast`}),g(`span`,{class:`grow`}),g(mt,{state:e.socket.state.value})]})]})}
var m4=5e3
,h4=6e4
,g4=[`pointermove`,`pointerdown`,`keydown`,`focus`]
,_4=Date.now()
;for(let e
 of g4)addEventListener(e,()=>_4=Date.now());
var e3=()=>!document.hidden&&Date.now()-_4<h4
;function t3(e,t){_4=Date.now();
let n=!1
,r=()=>{(n=!e3())||e()
}
,i=()=>{n&&r()
}
,a=setInterval(r,t)
;for(let e
 of g4)addEventListener(e,i);
return()=>{clearInterval(a);
for(let e
 of g4)removeEventListener(e,i)
}}
var n3=20
,r3=100
,i3=m4/4
;async function a3(e,t){let n={entries:[],cursor:``,partial:!1}
;for(let r=0
;r<t.pages;r+=1){let r=await E(`GET /v1/inbox`,{query:{...e,cursor:n.cursor,limit:50}})
;if(n.entries.push(...r.entries),n.partial||=r.partial,n.cursor=r.cursor??``,!n.cursor)break;t.notBefore=Math.max(t.notBefore,Date.now())+i3
}return n}
var o3=class extends gi{constructor(e){let t={pages:n3,notBefore:0}
;super(()=>(t.notBefore=0,Promise.all(e.map(e=>a3(e,t))))),this.entries=L(()=>this.data.value?.flatMap(({entries:e})=>e)??[]),this.hasMore=L(()=>!!this.data.value?.some(({cursor:e})=>e)),this.scan=t
}
async readMore(e=!1){this.hasMore.peek()&&(this.scan.pages=Math.max(this.scan.pages+n3,e?r3:0),await this.load())
}
}
,s3=[`waiting`,`answered`,`filing`,`finished`]
;function c3({phase:e,since:t}){return e===`done`?`finished`:e===`wrap-up`?`filing`:t||e===`taking`?`waiting`:`answered`}
var l3={waiting:(e,t)=>u3(e.since??`~`,t.since??`~`),answered:(e,t)=>u3(t.last?.at??``,e.last?.at??``),filing:(e,t)=>u3(e.last?.at??``,t.last?.at??``),finished:(e,t)=>u3(t.doneAt,e.doneAt)}
,u3=(e,t)=>e<t?-1:+(e>t)
;function d3(e){let t=t=>e.filter(({facts:e})=>c3(e)===t).sort((e,n)=>l3[t](e.facts,n.facts)).map(({session:e})=>e)
;return{waiting:t(`waiting`),answered:t(`answered`),filing:t(`filing`),finished:t(`finished`)}}
function f3(e){let t
;return L(()=>{let n=e()
;return t=t&&s3.every(e=>String(n[e])===String(t?.[e]))&&t?t:n})}
function p3(e,t){let n=new Set(s3.flatMap(e=>t[e]))
,r=new Set(s3.flatMap(t=>e[t]))
,i=i=>[...e[i].filter(e=>n.has(e)),...t[i].filter(e=>!r.has(e))]
;return{waiting:i(`waiting`),answered:i(`answered`),filing:i(`filing`),finished:i(`finished`)}}
function m3({desk:e,one:t,brief:n}){let{last:r,since:i,phase:a,customer:o,invitedAs:s,channel:c}=t.facts.value
,{value:l}=t.unread
,{name:u}=t
,d=t.model.typists.value.has(o)
,f=r?.by===t.facts.value.customer
,p=fn(()=>r?f?os(r):ss(r.text):``,[r,f])
,m=e.chosen.value===t.session||a===`done`?``:t.unsent
,h=m||(d?Y(`line.writes`):a===`taking`?Y(`line.taking`):p)
,_=g(`span`,{class:`last cut ${d?`writes`:``}`,dir:`auto`,children:[m&&g(`b`,{class:`draft`,children:[Y(`line.draft`),` `]}),h]})
,v=ml(t.facts.value)
;return g(mh,{desk:e,session:t.session,name:u,channel:c,class:`${n?`brief`:``} ${l?`unread`:``}`,wait:i&&!n?{since:i,isOverdue:v}:null,time:r&&lr(r.at),badges:g(R,{children:[l>0&&g(`span`,{class:`count`,children:[l,g(`span`,{class:`unseen`,children:[` `,Y(`line.unread`,{count:l})]})]}),g(po,{channel:c,bare:!0}),v&&g(`span`,{class:`overdue`,children:Y(`line.overdue`)}),s&&g(`span`,{class:`invited ${s}`,children:Y(`invite.${s}`)}),n&&_]}),children:!n&&_})}
function h3({title:e,class:t,children:n,count:r=n.length}){return n.length===0?null:g(`section`,{class:t,"aria-label":e,children:[g(`h2`,{children:[g(`b`,{children:e}),` `,r]}),g(`ul`,{children:n})]})}
var g3=[`waiting`,`answered`,`filing`]
,_3=8e3
;function e6(e){let t=U(!1)
,n=W(e.order.peek())
,r=W(void 0)
,{value:i}=e.order
;n.current=t.value?p3(n.current,i):i;
let a=()=>{clearTimeout(r.current),t.value=!1
}
,o=()=>{clearTimeout(r.current),r.current=setTimeout(a,_3),t.value=!0
}
;G(()=>a,[]);
let s={onPointerMove:o,onPointerLeave:a,onFocusIn:o,onFocusOut:a}
;return{order:n.current,handlers:s}}
var t6=(e,t)=>t.flatMap(t=>e.conversations.value.get(t)??[])
;function n6({session:e,name:t,facts:n}){let{service:r,queue:i,channel:a,assigned:o,tags:s,overdue:c,phase:l}=n.value
,u=l===`done`?`closed`:l===`wrap-up`?`wrap_up`:`active`
;return{..._m,session:e,nick:t,service:r,queue:i,status:u,channel:a||null,agent:o||null,tags:[...s],overdue:!!c}}
function r6({desk:e,part:t,chats:n}){return g(h3,{class:t,title:Y(`list.${t}`),children:n.map(n=>g(m3,{desk:e,one:n,brief:t!==`waiting`},n.session))})}
function i6({desk:e,calm:{order:t,handlers:n}}){let r=g3.flatMap(n=>t6(e,t[n])).map(n6)
;return rr(()=>{e.lists.liveRows.value=r
}),g(`div`,{class:`live-chats`,...n,children:g3.map(n=>g(r6,{desk:e,part:n,chats:t6(e,t[n])},n))})}
var a6=B(async()=>(await I(async()=>{let{default:e}=await import(`./review-Review.js`)
;return{default:e}},__vite__mapDeps([44,1,2,45]),import.meta.url)).default)
,o6=200
;function s6(e,{agent:t=``,queue:n=``}){let r=t&&y()?[{view:`parked`,agent:t}]:[]
;return{mine:[{view:e,agent:t}],team:[{view:`waiting`,queue:n},{view:`unattended`,queue:n},...r],open:[{view:e,agent:t,queue:n},...r],snoozed:[{view:`parked`,agent:t}],follow_up:[{view:e}]}[e]}
function c6(e,t,n){let r=s6(t,u.value)
,i=fn(()=>n?e.lists.mine:new o3(r),[JSON.stringify(r)])
,a=le(()=>im(e)[t]).value
,o=()=>n||e.bulk.selected.peek().length>0||Date.now()<i.scan.notBefore||void i.load()
;return G(()=>(e.lists.readRest=()=>i.readMore(!0),i.load(),n?void 0:()=>i.cancel()),[i,n||e.lists.revision.value]),G(()=>{let e=t===`follow_up`||!a||i.entries.peek().length===0
;i.data.peek()&&(e3()||e&&!document.hidden)&&o()
},[a]),G(()=>t3(o,m4),[i]),i}
function l6(e,t){let n=W(t)
,r=[...t]
,i=new Set(e.bulk.selected.value)
;for(let{session:e}
of t)i.delete(e);
return n.current.forEach((t,n)=>{i.delete(t.session)&&!e.isActive(t.session)&&r.splice(n,0,t)
}),n.current=r,r}
function u6({desk:e,view:n,calm:{order:r,handlers:i}}){let{value:a}=u
,o=n===`mine`&&(a.agent??e.agent)===e.agent
,s=c6(e,n,o)
,c=function(e){let t=W(void 0)
,{value:n}=e.lists.assigned
;return t.current=[...n,t.current].find(t=>t?.mentioned&&t.session===e.chosen.value),t.current?[t.current,...n]:n}(e)
,l=U(o?o6:50)
,d=e=>lh(e,a)
,f=n===`open`&&t.value?e.board.value:null
,p=f?ih(f).filter(d):[]
,m=f&&a.tag?ih(f).length:0
,h=[...p,...o?c:s.entries.value]
,_=g3.flatMap(e=>r[e])
,v=fh(l6(e,h).filter(e=>d(e)&&!_.includes(e.session)),o)
,y=v.flatMap(([,e])=>e)
,b=t6(e,o?r.finished:[]).filter(e=>d(n6(e))&&!y.some(({session:t})=>t===e.session))
,x=[...y,...b.map(n6)]
;rr(()=>{e.lists.viewRows.value=x
});
let S=(o||!!f)&&t6(e,_).some(e=>d(n6(e)))
,C=v.some(([,e])=>e.length>l.value)
,w=C||s.hasMore.value
,T=()=>{l.value+=50,C||s.readMore()
}
,ee=({session:t},n)=>n<l.value||t===e.chosen.value
;return g(`div`,{class:`scroll`,...i,children:[v.map(([t,n])=>g(h3,{class:`entries`,title:Q(`group.${t}`),count:n.length,children:n.filter(ee).map(t=>g(eg,{desk:e,entry:t},t.session))},t)),w&&g(N,{bare:!0,small:!0,class:`more`,onClick:T,children:Q(`more`)}),g(r6,{desk:e,part:`finished`,chats:b}),g(d6,{listing:s,view:n,isEmpty:x.length===0&&!w&&!S,omitted:f?f.more.waiting+f.more.open+m:0}),n===`follow_up`&&g(a6,{})]})}
function d6({listing:t,view:n,isEmpty:r,omitted:i}){let[a,o]=[t.data.value,t.problem.value]
;if(o)return g(na,{text:e()?dn(o):``});let s=[r&&Q(a?ch(u.value)?`empty.filtered`:`empty.${n}`:`loading`),t.hasMore.value&&Q(`checked`,{count:t.entries.value.length}),a?.some(({partial:e})=>e)&&Q(`partial`),i>0&&Q(`omitted`,{count:i})]
;return g(`p`,{class:`remarks`,"aria-live":`polite`,children:s.filter(Boolean).join(` `)})}
var f6=[`late`,`overdue`,`waiting`,`active`,`wrap_up`,`open`]
;function p6(){let{queues:e=[],services:n=[],channels:r=[],agents:a=[],units:o=[]}=O.value??{}
,s=$.value!==`mine`||t.value
;return{state:f6.map(e=>({value:e,label:Q(`status.${e}`,{time:ti(ii.value)})})),queue:e.map(({queue:e})=>({value:e,label:K(e)})),service:n.map(({service:e})=>({value:e,label:T(e)})),channel:[{value:`web`,label:Q(`filter.web`)},...r.map(({channel:e})=>({value:e,label:de(e)}))],agent:s?a.map(e=>({value:e.agent,label:_i(e)})):[],unit:o.map(({unit:e,title:t})=>({value:e,label:t||e})),tag:i().map(e=>({value:e,label:C(e)}))}}
function m6(){let[e,t]=[u.value,p6()]
,n=e.text??``
,r=()=>j({...gp(`all`),q:n.trim()},{step:!0})
;return g(R,{children:[g(`div`,{class:`find`,role:`search`,children:[g(ln,{}),g(`input`,{type:`search`,dir:`auto`,"aria-label":Q(`search`),placeholder:Q(`search`),value:n,onInput:({currentTarget:e})=>j({text:e.value}),onKeyDown:e=>e.key===`Enter`&&!e.isComposing&&r()}),g(v,{label:Q(`filter`),icon:gr,class:`bare`,form:!0,lazy:!0,children:g(`form`,{children:oh.filter(e=>t[e].length>(e===`tag`?0:1)).map(n=>n===`agent`&&re.value?g(tr,{label:Q(`filter.agent`),choices:t.agent,chosen:k(e[n]??``),onChange:e=>j({agent:e})},n):g(_,{label:Q(`filter.${n}`),emptyLabel:Q(`filter.any`),choices:t[n],value:e[n]??``,onChange:({currentTarget:e})=>j({[n]:e.value})},n))})})]}),g(`div`,{class:`chips`,children:[oh.filter(t=>e[t]).map(n=>{let r=t[n].find(({value:t})=>t===e[n])?.label??(n===`agent`?k:String)(e[n]??``)
;return g(`button`,{type:`button`,class:`chip`,"aria-label":Q(`filter.remove`,{label:r}),onClick:()=>j({[n]:``}),children:[r,g(q,{size:`small`})]},n)}),oh.some(t=>e[t])&&g(fp,{}),n!==``&&g(N,{small:!0,icon:ln,onClick:r,children:Q(`search.all`)})]})]})}
function h6({desk:e,onCommands:t}){let n=$.value===`contacts`?`mine`:$.value
;rr(()=>e.bulk.clear(),[n]);
let{value:r}=e.offers
,i=e6(e)
;return g(`aside`,{class:`lines`,"aria-label":Y(`list.title`),children:[g(`h1`,{class:`unseen`,children:Y(`list.title`)}),g(d2,{desk:e,onCommands:t}),g(`p`,{class:`unseen`,role:`alert`,children:r[0]&&cl(r[0],`notify.offer`)}),g(g6,{desk:e}),g(am,{desk:e}),g(f2,{desk:e}),g(_6,{desk:e}),g(`ul`,{class:`offers`,"aria-label":Y(`offer.title`),children:r.map((t,n)=>g(ll,{offer:t,rings:n===0,onAccept:()=>e.accept(t),onDecline:()=>e.decline(t)},t.reservation))}),g(i6,{desk:e,calm:i}),n===`all`?g(op,{desk:e}):g(R,{children:[g(m6,{}),g(u6,{desk:e,view:n,calm:i},n)]}),g(tp,{desk:e})]})}
function g6({desk:e}){let t=[...e.held.value.filter(({facts:e})=>ml(e.value)).map(({name:e})=>Y(`sheet.overdue`,{name:P(e)})),...e.lists.unread.value.map(({nick:e,session:t})=>Y(`notify.reply`,{name:P(r(e,t))}))]
;return g(`p`,{class:`unseen`,"aria-live":`assertive`,children:t.join(` `)})}
function _6({desk:e}){let t=({model:e})=>e.outbox.value.some(({state:e,frame:t})=>e===`refused`&&t.kind!==`read`)||e.files?.uploads.value.some(({error:e})=>e)
,n=[...e.conversations.value.values()].filter(n=>!n.isHeld&&n!==e.current.value&&t(n))
;return g(`div`,{class:`rejected`,"aria-live":`assertive`,children:n.map(({session:t,name:n})=>g(N,{small:!0,icon:d,onClick:()=>e.choose(t),children:g(`span`,{class:`cut`,children:Y(`list.rejected`,{name:P(n)})})},t))})}
var eb=2
,tb=({frame:e})=>e.op===`send`||e.op===`note`
;function nb({desk:e}){let{value:t}=e.own
,n=t?.load??0
,r=t?.work?.map(({work:e,weight:t})=>`${P(e)} (${t})`).join(`, `)
,i=[...e.conversations.value.values()].reduce((e,{model:t})=>e+t.outbox.value.filter(tb).length,0)
,a=[...e.board.value?.queues??[]].sort((e,t)=>t.waiting-e.waiting).slice(0,eb)
;return g(R,{children:[t&&g(`span`,{children:[g(`b`,{children:n}),` `,Y(n===t.busy?`status.room`:`status.load`,{capacity:t.capacity??0})]}),r&&g(`span`,{class:`cut`,children:Y(`status.external`,{names:r})}),a.map(({queue:e,waiting:t,longest_since:n})=>g(`span`,{children:[K(e),`:`,` `,t?Y(`status.line`,{count:t,time:n?cn(ri(n)):``}):Y(`status.nobody`)]},e)),!di.value&&g(R,{children:[i>0&&g(`span`,{children:Y(`status.unsent`,{count:i})}),g(`button`,{type:`button`,class:`keys`,onClick:()=>e.socket.probe(),children:Y(`status.try`)})]}),td.value&&gd.value!==`off`&&g(`span`,{class:`mute`,children:Y(`status.mute`)})]})}
function rb({desk:e}){let t=e.own.value?.state===`ready`
,n=e.lists.listed.value.length>0||Object.values(im(e)).some(Boolean)
,r=e.board.value?.queues.reduce((e,{waiting:t})=>e+t,0)
,[i]=e.offers.value
;return i?g(`section`,{class:`sheet wide`,"aria-label":Y(`empty.title`),children:g(`div`,{class:`empty`,children:[g(ab,{}),g(`h2`,{children:cl(i,`title.offer`)}),g(`p`,{children:Y(`empty.offer`,{key:X(`accept`)})})]})}):g(`section`,{class:`sheet wide`,"aria-label":Y(`empty.title`),children:g(`div`,{class:`empty`,children:[g(ab,{}),g(`h2`,{children:r?Y(`empty.queued`,{count:r}):Y(n||r===void 0?`empty.some`:`empty.nobody`)}),g(`p`,{children:Y(t?`empty.ready`:`empty.notReady`)}),!t&&e.own.value&&g(N,{primary:!0,onClick:()=>{_d(),e.go(`ready`)
},children:Y(`own.go`)})]})})}
function ib({desk:e,session:t}){let{value:n}=e.visits.reading
,i=n?.problem.value
,a=e.lists.entryOf(t)
,o=a?.readable===!1
,s=i?.code===`session_erased`?`erased`:`gone`
,c=a?r(a.nick,t):Q(`conversation`)
;return g(`section`,{class:`sheet wide`,"aria-label":c,children:[g(`header`,{children:[g(t1,{desk:e}),g(`h2`,{class:`cut`,dir:`auto`,children:c})]}),g(`div`,{class:`empty`,children:[g(`p`,{role:`status`,children:Q(o?`unreadable`:i||!n?s:`loading`)}),o&&g(N,{primary:!0,disabled:e.pulling.value.has(t),onClick:()=>void e.pull(t),children:Q(`take`)})]})]})}
var ab=()=>g(`svg`,{class:`kelp`,viewBox:`0 0 320 190`,width:`320`,height:`190`,"aria-hidden":`true`,children:[g(`path`,{class:`sea`,d:`M20 20c20 0 20 5 40 5s20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5`}),g(`path`,{class:`leaf`,d:`M159 121Q154 110 142 105Q148 117 159 121zM161 109Q172 109 182 98Q168 99 161 109zM163 96Q158 85 145 79Q151 92 163 96zM165 82Q177 81 186 70Q172 72 165 82zM165 67Q159 57 146 53Q154 65 165 67zM164 51Q175 48 182 35Q169 40 164 51zM161 33Q163 22 155 11Q154 25 161 33zM135 127Q126 122 116 127Q126 132 135 127zM125 111Q133 105 134 93Q125 100 125 111zM118 93Q111 85 99 85Q107 94 118 93zM115 73Q126 72 131 61Q120 64 115 73zM117 53Q124 45 121 34Q114 43 117 53zM186 128Q188 119 180 110Q178 122 186 128zM194 114Q204 117 214 109Q202 107 194 114zM199 97Q196 87 185 82Q189 94 199 97zM201 79Q211 78 216 67Q205 70 201 79zM198 60Q202 51 195 42Q192 53 198 60z`}),g(`path`,{class:`rock`,d:`M108 186c-3-15 18-26 50-26 34 0 57 10 54 26z`}),g(`path`,{class:`stem`,d:`M160 150C150 118 176 86 160 30M160 150C128 128 108 92 118 50M160 150C196 130 206 96 198 58`}),g(`path`,{class:`stem`,d:`M160 150C156 160 136 156 126 172M160 150C160 162 148 162 145 178M160 150C164 160 184 156 194 172M160 150C160 162 172 162 175 178M160 150C161 162 159 168 160 180`})]})
,ob=5e3
,sb=n(!1)
,cb=L(()=>!re.value||sb.value||$.value===`open`||$.value===`all`)
,lb=e=>cb.subscribe(()=>ub(e))
;function ub(e){e.state.peek()===`connected`&&e.send({op:`follow`,what:`board`,parts:cb.peek()?[`queues`,`waiting`,`open`]:[`queues`]})
}
var db
;async function fb(){let{services:e,revision:t}=O.peek()??{}
;if(!e?.some(tt)||t&&t===db)return;let n=await E(`GET /v1/workbins`,{query:re.peek()?{agents:`none`}:{}}).catch(()=>null)
;n&&([ci.value,db]=[n.workbins,t])
}
async function pb({socket:e,lists:t,board:n}){let r=re.peek()&&n.peek()!==null
;r&&(ub(e),await f(Math.random()*ob),e.state.peek()!==`connected`)||(await ue(),r||ub(e),await fb(),t.refresh(r?[0]:void 0))
}
function mb(e,t){let n=new Set([...O.peek()?.queues??[],...e.peek()?.queues??[]].map(({queue:e})=>e))
;t.queues.some(({queue:e})=>!n.has(e))&&ue(),e.value=t
}
var hb=({session:e},t)=>({path:{session:e},body:{id:M(),...t}})
,gb=async e=>(await H(`POST /v1/sessions/{session}/pull`,hb(e,e.agent?{from:e.agent}:{})),Q(`done.taken`))
;async function _b({session:e,status:t,agent:n,readable:r}){if(!r||t===`follow_up`)return;let i=await E(`GET /v1/inbox/{session}`,{path:{session:e}})
;if((i.status===`active`||i.inbox&&i.agent)&&i.agent!==n)throw new e8(Q(`failed.taken`,{name:P(k(i.agent??``))}));if(t===`parked`&&(i.status===`waiting`||i.status===`open`))throw new e8(Q(`failed.woken`))}
var e8=class extends Error{}
;async function t8(e,t,n){let r=n?{due:new Date(_r.now()+n).toISOString()}:null
,i=e.status===`parked`?await u8(e):r
;if(!i)return!1;try{return await H(`POST /v1/sessions/{session}/park`,hb(e,{...i,workbin:`agent:${t}`})),!0}catch(e){if(e instanceof ta&&e.code===`not_async`)return!1;throw e}}
var n8=({target:e,label:t},n)=>async r=>{let i=P(t)
;return await _b(r),`agent`in e&&!r.inbox&&await t8(r,e.agent,n)?Q(`done.moved`,{name:i}):(await H(`POST /v1/sessions/{session}/transfer`,hb(r,e)),Q(`agent`in e?r.inbox?`done.assigned`:`done.offered`:`done.transferred`,{name:i}))}
,r8=e=>async t=>(await H(`POST /v1/sessions/{session}/tags`,hb(t,{add:[e]})),Q(`done.tagged`,{name:C(e)}))
;async function i8(e,t){await _b(e);
let n=!!e.inbox
;return await H(`POST /v1/sessions/{session}/conclude`,hb(e,{...t,...n&&{undoable:n,after:e.seq}})),n}
var a8=e=>async t=>t.status===`follow_up`?(await H(`POST /v1/follow-ups/{session}/dismiss`,{path:{session:t.session}}),Q(`done.dismissed`)):await i8(t,e?{disposition:e}:{})?{text:Q(`done.closed`)}:Q((await l8(t).catch(()=>null))?.state===`online`?`done.left`:`done.closed`)
,o8=async e=>e.status===`follow_up`?a8(``)(e):await i8(e,{spam:!0})?{text:Q(`done.spam`)}:Q(`done.spam`)
,s8=async e=>{try{await H(`POST /v1/sessions/{session}/pull`,hb(e,{}))
}catch(t){if(!(t instanceof ta&&t.code===`already_closed`))throw t;let n={path:{session:e.session},header:{"Idempotency-Key":M()},body:{}}
,{session:r}=await H(`POST /v1/records/{session}/reopen`,n)
,i=e.agent?{agent:e.agent}:e.queue&&{queue:e.queue}
;i&&e.agent!==mn.peek()?.agent&&await H(`POST /v1/sessions/{session}/transfer`,hb({...e,session:r},i))
}return Q(`done.undone`)}
,c8=e=>async({session:t})=>e(await E(`GET /v1/inbox/{session}`,{path:{session:t}}))
,l8=({session:e})=>E(`GET /v1/sessions/{session}`,{path:{session:e}})
;async function u8(e){let{seq:t}=await l8(e)
,{parked:n}=await E(`GET /v1/records/{session}`,{path:{session:e.session}})
;return n&&Date.parse(n.due)>_r.now()?{after:t,due:n.due,on_due:n.on_due}:null}
function d8(e){let{code:t}=e
;return t===`unread_messages`?Q(`failed.unread`):t===`not_assigned`||t===`not_in_session`?Q(`failed.notYours`):t===`session_closed`||t===`session_stopped`?Q(`failed.ended`):t===`no_target`?Q(`failed.target`):V(e)}
var f8=4
,p8=class{constructor(){this.selected=n([]),this.results=n([]),this.total=n(0),this.running=Promise.resolve()
}
get isRunning(){return this.results.value.length<this.total.value}
clear(){this.selected.value=[],this.isRunning||(this.total.value=0)
}
select(e,t){let n=new Set(e)
,r=this.selected.value.filter(e=>!n.has(e))
;this.selected.value=t?[...r,...e]:r
}
run(e,t,n=1){this.results.value=[],this.total.value=e.length;
let r=e.values()
;return this.running=Promise.all(Array.from({length:n},()=>this.runEach(r,t))),this.running}
async undo(){this.total.value=Math.min(this.total.value,this.results.value.length+1),await this.running;
let e=this.results.value.filter(({isUndoable:e})=>e).map(({entry:e})=>e)
;e.length>0&&await this.run(e.reverse(),s8,f8)
}
async runEach(e,t){for(let n
 of e){if(!this.isRunning)return;let e=await t(n).then(e=>typeof e==`string`?{entry:n,isDone:!0,text:e}:{entry:n,isDone:!0,...e,isUndoable:!0},e=>({entry:n,isDone:!1,text:e instanceof e8?e.message:dn(e,d8)}))
;this.results.value=[...this.results.value,e],e.isDone&&this.select([n.session],!1)
}}
}
;function m8(e,t){if(e.awaitsUploads.peek())return;let n=()=>!!e.model.files?.uploads.value.some(({error:e})=>e)
,r=()=>!!e.draft(`uploads`).value||!!e.model.files?.uploads.value.length
,i=()=>!n()&&(e.isSending.value||r())
,a=()=>{n()?e.trouble.value=Y(`finish.fileFailed`):t()
}
;if(!ht(i)){ht(a);
return}let o=Y(`finish.uploading`)
;e.trouble.value=o,e.awaitsUploads.value=!0;
let s=A(()=>{i()||queueMicrotask(()=>{s(),e.awaitsUploads.value&&(e.awaitsUploads.value=!1,[o,``].includes(e.trouble.value)&&(e.trouble.value=``,a()))
})
})
}
var h8=30
,g8=3e3
,_8=5
,ex=[`created`,`message`,`message_edited`,`message_deleted`,`attachment_pending`,`attachment_failed`,`delivery_recorded`,`delivery_status`,`resend_requested`,`queued`,`assigned`,`left`]
,tx=e=>e.type===`notice`?e.kind===`file`||e.kind===`url`:ex.includes(e.type)
,nx=class{constructor(e){this.since=n(null),this.isOutdated=!1,this.isReading=!1,this.read=e
}
async refresh(){if(this.isOutdated=!0,!this.isReading){this.isReading=!0;
for(let e=0
;this.isOutdated&&e<=_8;){await new Promise(t=>setTimeout(t,e?g8:h8)),this.isOutdated=!1;
try{this.since.value=await this.read(),e=0
}catch{this.isOutdated=!0,e+=1
}}this.isReading=!1
}}
}
,rx=async e=>(await E(`GET /v1/sessions/{session}`,{path:{session:e}})).waiting_since??null
,ix=[`inbox_changed`,`completing`,`completion_canceled`,`closed`,`parked`,`tags_changed`,`transferred`]
,ax=class{constructor(e,t,r){this.fresh=n(void 0),this.past=n(null),this.dialog=n(null),this.trouble=n(``),this.isSending=n(!1),this.takingSteps=n(0),this.awaitsUploads=n(!1),this.pinned=n(0),this.reportedSeen=0,this.seen=n(0),this.next=dl,this.session=e,this.store=t.store,this.agent=t.agent,this.source=n(r),this.to=n(this.draft(`to`).value?`staff`:`all`),this.to.subscribe(e=>this.draft(`to`).value=e===`staff`?e:``),this.desk=t;
let i=_r.now()
,a=()=>r!==`record`&&!this.next.inbox&&!this.next.isClosed
,o=()=>t.conversations?.peek().has(e)??!0
,s=new nx(async()=>a()&&o()?(t.waitingSince??rx)(e):null)
,c=n=>{r!==`record`&&Date.parse(n.at)>=i&&(ix.includes(n.type)&&t.lists?.refresh(),this.next.phase===`open`||this.next.phase===`wrap-up`)&&(this.source.value=`own`),n.type===`linked`&&n.relation===`merged_from`&&m0(this,n.linked_session,this.next.data),ut(n)&&t.rechecks?.soon(e);
let o=n.type===`message_redacted`&&n.field?this.model.eventList:[n]
;this.next=o.reduce((e,n)=>eu(e,n,t.agent),this.next),a()&&tx(n)&&s.refresh()
}
;this.model=r===`record`?hs(e,{onEvent:c}):t.socket.open(e,{serverStarts:r===`assigned`,onEvent:c});
let l=L(()=>this.model.events.value.length?this.next:dl)
;this.facts=L(()=>r===`record`?{...l.value,phase:`reading`,isClosed:!0}:_l(gl(l.value,this.source.value===`visit`),s.since.value)),A(()=>{if(this.facts.value.phase===`done`)for(let e
 of[`finish`,`result`,`park`])this.draft(e).value=``
}),L(()=>!!this.facts.value.inbox&&this.facts.value.mention).subscribe(e=>{e&&!this.draft(`all`).peek()&&(this.to.value=`staff`)
}),f0(this),this.unread=L(()=>this.news().length)
}
get name(){let{nick:e,contact:t}=this.facts.value
;return r(sr(e)||t.name,this.session)}
get isHeld(){let{inbox:e,phase:t}=this.facts.value
;return!e&&t!==`reading`}
get through(){let{value:e}=this.facts
;return hl(e)&&(!e.inbox||e.inbox.assignee===this.agent)?this.session:``}
get hasPendingWrites(){return this.isSending.value||this.draft(`sent`).value||this.draft(`uploads`).value?!0:this.model.outbox.value.some(({frame:e})=>e.kind!==`read`)||!!this.model.files?.uploads.value.length}
draft(e){return oi(this.store,`session.${this.session}.draft.${e}`)}
written(e){return new c0(this.store,`session.${this.session}.draft`,e)}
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
isPending(e){return e===`conclude`&&this.awaitsUploads.value?!0:this.model.outbox.value.some(({frame:t,state:n})=>t.op===e&&n!==`refused`)}
get hasModel(){return F(this.facts.value.service)?.assist_model===!0}
get canPark(){let{value:e}=this.facts
,t=F(e.service)
;return fl(e)&&!!(e.inbox||t?.async||t?.leave_message&&e.data[`system.deferred`])}
park(e={}){this.request({op:`park`,after:this.lastShown,...e})
}
complete({after:e=this.lastShown,with_reply:t,...n}={}){m8(this,()=>{let r=this.facts.peek().inbox&&{undoable:!0,...t&&{with_reply:t}}
;this.request({op:`conclude`,after:e,...r,...n})
})
}
async readLateEvents(){for(let e
 of await _s(this.session))e.seq>this.lastShown&&this.model.receive({event:e});
this.model.flush()
}
finishAfterReply(e,t){this.model.thread.outbox.some(({frame:t,state:n})=>t.op===e&&n!==`refused`)||(e===`park`?this.park({after:t}):this.complete({after:t,with_reply:!0}))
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
;return!(e?.unread&&e.assignee===this.agent&&!n||t)||r<=this.reportedSeen?!1:(await E(`POST /v1/sessions/{session}/seen`,{path:{session:this.session},body:{id:M(),after:r}}),this.reportedSeen=r,!0)}
open(){this.fresh.value=this.news().at(-1)
}
news(){let{customer:e,read:t,consults:n}=this.facts.value
,r=Math.max(t,this.seen.value)
,{value:i}=this.model.events
,a=[]
;for(let t=i.length-1
;t>=0;--t){let o=i[t]
;if(!o||o.seq<=r)break;let s=n.some(({consult:e})=>e<o.seq)&&o.audience===`staff`
;(o.type===`attachment_pending`||ps(o)!==null&&!(`attachment`in o))&&(o.by===e||s&&!this.model.isMine(o.by))&&a.push(o.seq)
}return a}
}
,ox=[200,1500]
,sx=3e4
,cx=class{constructor(e){this.mine=new o3([{view:`mine`}]),this.assigned=L(()=>this.mine.entries.value.filter(e=>!this.desk.isActive(e.session)&&(e.mentioned||!eh(e)))),this.unread=L(()=>this.assigned.value.filter(e=>th(e,this.desk.agent))),this.liveRows=n([]),this.viewRows=n([]),this.listed=L(()=>{let e=new Set(this.liveRows.value.map(({session:e})=>e))
;return[...this.liveRows.value,...this.viewRows.value.filter(({session:t})=>!e.has(t))]}),this.readRest=async()=>{},this.revision=n(0),this.refreshes=[],this.chosenRow=0,this.desk=e
}
start(){let e=t3(()=>void this.mine.load(),sx)
,t=this.desk.chosen.subscribe(e=>{let t=this.listed.peek().findIndex(({session:t})=>t===e)
;this.chosenRow=Math.max(0,t)
})
;return()=>{e(),t();
for(let e
 of this.refreshes)clearTimeout(e);
this.mine.cancel()
}}
refresh(e=ox){if(this.desk.only)return;for(let e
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
,lx=2e3
,ux=class{constructor(){this.all=n([]),this.told=new Set
}
add(e){this.told.add(e.reservation);
let t=this.all.value.find(({reservation:t})=>t===e.reservation)
,n=[...this.without(e.reservation),{...e,heard:t?.heard??_r.now()}]
;this.all.value=n.sort((e,t)=>Date.parse(e.deadline)-Date.parse(t.deadline)),setTimeout(()=>this.end(e.reservation),Date.parse(e.deadline)-_r.now()+lx)
}
end(e){this.all.value.some(t=>t.reservation===e)&&(this.all.value=this.without(e))
}
proveAgain(){this.told=new Set,setTimeout(()=>{this.all.value=this.all.value.filter(({reservation:e})=>this.told.has(e))
},lx)
}
without(e){return this.all.value.filter(t=>t.reservation!==e)}
}
,dx=300
;function fx(e){return A(()=>{let{value:t}=e.current
;if(!t||!pu.value||e.socket.state.value!==`connected`)return;t.model.events.value;
let n=setTimeout(async()=>{t.look(),await t.markSeen().catch(()=>!1)&&e.lists.refresh()
},dx)
;return()=>clearTimeout(n)})}
var px=500
,mx=20
,hx=6e4
,gx=6e5
;async function _x(e){let t={session:e.session}
;try{for(let n=0
,r=0
;n<mx;n+=1){let{events:n,more:i,next:a}=await E(`GET /v1/sessions/{session}/events`,{path:t,query:{from:r,limit:px,wait:0}})
;if(e instanceof se&&e.showStored(n.filter(e=>`masked`in e)),!i)break;r=a
}return!1}catch(e){return ot(e)}}
var e5=class{constructor(e){this.allAt=Date.now(),this.desk=e
}
start(){let e=this.watchChosenRow()
,t=t3(()=>{this.allFinished(),ct()
},gx)
;return()=>{e(),t()
}}
watchChosenRow(){let{desk:e}=this
,t
;return A(()=>{let[n,r]=[t,e.current.value]
;if(!((t=r?e.lists.entryOf(r.session)?.session:void 0)||!r||r.session!==n||!r.facts.peek().isClosed))for(let e
 of[0,ua])setTimeout(()=>void s(r.session),e)
})}
async now(e){let t=this.desk.conversations.peek().get(e)
;t&&t.source.peek()!==`record`&&!hl(t.facts.peek())&&await _x(t.model)&&w(e)
}
soon(e){setTimeout(()=>void this.now(e),ua)
}
allFinished(){if(Date.now()-this.allAt<hx)return;this.allAt=Date.now();
for(let e
 of this.desk.order.peek().finished)this.now(e);
let e=this.desk.current.peek()
;e?.source.peek()===`record`?this.desk.visits.load():e&&!e.isHeld&&e.facts.peek().isClosed&&this.now(e.session)
}
}
,t5=6048e5
,n5=3e4
;function r5(e,t){setTimeout(()=>{let n=e.get(`seen`)??{}
,r=Date.now()
;for(let e
 of t())n[e]=r;
for(let t
 of e.keys(`session.`)){let i=t.split(`.`)[1]??``
;n[i]??=r,r-n[i]>t5&&e.remove(t)
}let i=new Set(e.keys(`session.`).map(e=>e.split(`.`)[1]))
;e.set(`seen`,Object.fromEntries(Object.entries(n).filter(([e])=>i.has(e)))),_n()
},n5)
}
var i5=3e3
,a5=class{constructor(e){this.reading=n(null),this.released=new Set,this.idle=new Set,this.desk=e
}
start(){let{desk:e}=this
;for(let t
 of e.store.keys(`session.`)){let[,n,r,i]=t.split(`.`)
;n&&(r===`out`||i===`uploads`)&&e.open(n,`visit`)
}let t=setInterval(()=>this.releaseIdle(),i5)
,n=e.chosen.subscribe(()=>this.load())
;return()=>{clearInterval(t),n(),this.reading.peek()?.cancel()
}}
load(){let{desk:e}=this
,t=e.chosen.peek()??``
,n=e.conversations.peek().get(t)?.source.peek()
,r=t&&(n?n===`record`:e.lists.entryOf(t)?.readable!==!1)
;this.reading.peek()?.cancel(),this.reading.value=r?new gi(()=>this.read(t)):null,this.reading.peek()?.load()
}
async read(e){let{desk:t}=this
,n=await E(`GET /v1/inbox/{session}`,{path:{session:e}}).catch(t=>{if(t instanceof ta&&t.retryable)throw t;ot(t)&&w(e)
})
;t.chosen.peek()!==e||t.only&&!n?.inbox||(n&&n.status!==`closed`&&n.status!==`follow_up`?t.open(e,`visit`):this.showRecord(e,await _s(e)))
}
showRecord(e,t){let{model:n,source:r}=this.desk.open(e,`record`)
;if(r.peek()===`record`){n.thread.seq>0&&n instanceof se&&n.showStored(t);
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
,o5=10
,s5=3e3
,c5=class{constructor(e,t=null){this.conversations=n(new Map),this.own=n(null),this.wanted=n(null),this.board=n(null),this.trouble=n(``),this.chosen=L(()=>this.only??u.value.open?.toLowerCase()??null),this.current=L(()=>$.value===`contacts`?null:this.conversations.value.get(this.chosen.value??``)??null),this.held=L(()=>[...this.conversations.value.values()].filter(({isHeld:e})=>e)),this.offered=new ux,this.offers=this.offered.all,this.lists=new cx(this),this.bulk=new p8,this.visits=new a5(this),this.newMessage=n(null),this.pulling=n(new Set),this.since=Date.now(),this.rechecks=new e5(this),this.ends=[],this.chosenFrom=!1,this.only=t,this.agent=e.agent,this.store=new en(`localStorage`,`holdfast.desk.${e.agent}.`),this.tab=new en(`sessionStorage`,`holdfast.desk.${e.agent}.`),this.socket=new et(e,{store:this.store,onFrame:e=>this.receive(e),onConnect:()=>this.onConnect()}),this.order=f3(()=>d3(this.held.value.map(({session:e,facts:t})=>({session:e,facts:t.value}))));
for(let e
 of this.tab.get(`finished`)??[])this.open(e,`own`);
this.ends.push(A(()=>this.keepFinished(this.order.value.finished)),fx(this),S(e=>this.closeErased(e)),pu.subscribe(e=>void(e&&this.rechecks.allFinished())),A(()=>{pu.value&&ht(()=>this.current.value?.unread.value&&this.current.value.open())
}))
}
start(){this.ends.push(this.visits.start(),this.rechecks.start(),lb(this.socket)),this.socket.start(),this.only||this.ends.push(this.lists.start()),this.ends.push(this.chosen.subscribe(e=>void(e&&ue()))),r5(this.store,()=>this.conversations.value.keys())
}
stop(){for(let e
 of this.ends)e();
this.socket.stop()
}
time(){return _r.now()}
get isSettled(){return Date.now()-this.since>s5}
get isServing(){let{value:e}=this.own
;return e?.state!==`not_ready`||e.busy>0||this.wanted.value===`ready`}
get wantsToWrite(){return this.chosenFrom!==!1&&(this.chosenFrom===hu||document.activeElement===document.body)}
choose(e,t=!0){this.chosenFrom=t&&!hp()&&hu;
let n=this.current.peek()
;pt(()=>{let n={open:e??``,...t&&{item:``},...t&&$.peek()===`contacts`&&{view:``}}
;this.only||j(n,{step:t&&e!==this.chosen.peek()}),this.current.value?.open()
}),n&&n.session!==e&&this.closeIfParked(n),e&&t&&this.rechecks.now(e)
}
isActive(e){let t=this.conversations.value.get(e)
;return!!t?.isHeld&&hl(t.facts.value)}
async pull(e,t){if(this.pulling.value.has(e))return;this.pulling.value=new Set(this.pulling.value).add(e);
let n=this.chosen.peek()
;try{await H(`POST /v1/sessions/{session}/pull`,{path:{session:e},body:{id:M(),...t&&{from:t}}}),this.showAssigned(e,n)
}catch(e){this.trouble.value=dn(e)
}finally{this.pulling.value=new Set([...this.pulling.value].filter(t=>t!==e)),this.lists.refresh()
}}
showAssigned(e,t=this.chosen.peek()){this.open(e,`own`),t===this.chosen.peek()&&this.choose(e),this.lists.refresh()
}
chooseLiveChat(e=s3.flatMap(e=>this.order.value[e])[0]){e&&!this.chosen.value&&$.value===`mine`&&!hp()&&this.choose(e,!1)
}
accept({reservation:e,session:t}){this.offered.end(e);
let{model:n}=this.open(t,`assigned`)
;this.choose(t),n.thread.post({op:`accept`,reservation:e,id:`accept-${e}`})
}
decline({reservation:e,session:t}){this.socket.send({op:`decline`,session:t,reservation:e,id:`decline-${e}`})&&this.offered.end(e)
}
async go(e,t=``){let n={id:M(),state:e,...t?{reason:t}:{}}
;this.wanted.value=e;
try{await H(`POST /v1/agents/me/state`,{body:n})
}catch(e){e instanceof ta&&(this.trouble.value=V(e.details))
}finally{this.wanted.value=null
}}
close(e,t=!1){let n=new Map(this.conversations.value)
;n.get(e)?.source.peek()===`record`&&n.get(e)?.model.dispose(),n.delete(e),pt(()=>{this.conversations.value=n,this.chosen.value!==e||t||(this.choose(null,!1),this.chooseLiveChat())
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
let r=new ax(e,this,t)
;return this.conversations.value=new Map(this.conversations.value).set(e,r),t===`assigned`&&this.watchRefusal(r),r}
watchRefusal({session:e,model:t}){let n=A(()=>{let r=t.outbox.value.find(({frame:e,state:t})=>e.op===`accept`&&t===`refused`)
;(t.events.value.length!==0||r)&&queueMicrotask(()=>{n(),r&&(this.trouble.value=V(r.refusal??{}),t.withdraw(r),t.events.value.length===0&&this.close(e))
})
})
}
onConnect(){this.since=Date.now(),this.offered.proveAgain(),pb(this);
let e=new Set(this.conversations.value.keys())
;setTimeout(()=>this.settle(e),s5)
}
settle(e){if(this.socket.state.value===`connected`){for(let{session:t,model:n}
of this.held.value)e.has(t)&&n.thread.seq===0&&n.thread.outbox.length===0&&this.close(t);
this.chooseLiveChat()
}}
receive(e){if((e.alert||e.agent&&e.agent.busy!==this.own.value?.busy)&&this.lists.refresh(),e.offer)this.offered.add(e.offer);
else if(e.offer_ended)this.offered.end(e.offer_ended.reservation);
else if(e.agent)this.own.value=e.agent;
else if(e.board)mb(this.board,e.board);
else if(e.event&&e.session){if(this.visits.released.has(e.session)&&e.event.seq>1)return;let t=this.open(e.session,`assigned`)
;this.chooseLiveChat(e.session),t.model.receive(e)
}}
keepFinished(e){this.tab.set(`finished`,e.slice(0,o5));
for(let t
 of e.slice(o5))t!==this.chosen.peek()&&queueMicrotask(()=>this.close(t))
}
}
;function l5(){let e=mn.value?.agent
,{value:t}=f4
,n=fn(()=>mn.value?new c5(mn.value,t):null,[e,t])
;return G(()=>{if(!n)return;n.start(),!t&&ni.get(`push`)&&I(async()=>{let{resumePush:e}=await import(`./preferences-push.js`)
;return{resumePush:e}},__vite__mapDeps([46,42,1,2]),import.meta.url).then(({resumePush:e})=>e());
let e=t?void 0:ef(n)
;return()=>{e?.(),n.stop()
}},[n]),n?t?g(p4,{desk:n,session:t},t):g(u5,{desk:n},e):g(ae,{})}
function u5({desk:e}){let t=U(null)
,n=U(!1)
,r=U(null)
,i=U(!1)
,{value:a}=e.current
,{value:o}=e.chosen
,s=$.value===`contacts`
,c=le(()=>$.value===`all`&&!!u.value.item).value
,l=!o&&!c&&!s
,d=fn(()=>({showCommands:()=>t.value=t.value?null:m2(e,d),showKeys:()=>n.value=!0,showPerson:e=>i.value=e??!i.value}),[e])
,f=le(()=>re.value&&!!e.board.value?.waiting.length).value
;D(()=>{sb.value=t.value!==null
}),G(()=>{f&&t.peek()&&(t.value=m2(e,d))
},[f]),G(()=>{let t=t=>{let n=t.target
,r=n.matches(`input, textarea, select, [contenteditable]`)
,a=t.defaultPrevented||t.isComposing?null:ol(t)
;if(!a||a.name===`keys`&&r)return;let o=document.querySelector(`dialog[open], :popover-open`)!==null
,s=a.name===`finish`&&n.closest(`form.conclude`)
;(!o||a.name===`commands`||s)&&(a.name===`write`&&(i.value=!1),t4(a,e,d)&&t.preventDefault())
}
;return window.addEventListener(`keydown`,t),()=>window.removeEventListener(`keydown`,t)},[e]);
let p=W(null)
;return rr(()=>{i.value=!1,!o&&document.activeElement===document.body&&p.current?.focus(),p.current=document.querySelector(`.line[data-session="${CSS.escape(o??``)}"]`),p.current?.scrollIntoView({block:`nearest`})
},[o]),G(()=>{pa.peek()&&o&&(e.visits.load(),e.lists.refresh(),e.rechecks.now(o))
},[pa.value]),g(ft,{page:s?`contacts`:`inbox`,socket:e.socket,status:g(nb,{desk:e}),isServing:e.isServing,onKeys:d.showKeys,class:s||l?`desk`:`desk full-width`,children:[g(`main`,{class:l?`shows-list`:``,children:[g(h6,{desk:e,onCommands:d.showCommands}),c?g(sp,{}):s?g(up,{opened:r}):a?g(`div`,{class:`panel`,"data-phase":a.facts.value.phase,"data-session":a.session,children:[g(_y,{desk:e,one:a,onPerson:()=>d.showPerson()}),g(u4,{desk:e,one:a,isOpen:i.value,onClose:()=>i.value=!1})]},a.session):o?g(ib,{desk:e,session:o}):g(rb,{desk:e}),g(r4,{desk:e})]}),t.value&&g(gf,{all:t.value,customer:a?.name??``,onContact:e=>{e.contact_id===a?.facts.value.link?.contact_id?d.showPerson(!0):r.value=e
},onClose:()=>t.value=null}),r.value&&g(pc,{summary:r.value,conversation:a&&e.isActive(a.session)?{session:a.session,name:a.name}:void 0,actions:g(eo,{recipient:{name:r.value.names[0]??``,identifiers:r.value.identifiers},onOpen:t=>{r.value=null,e.newMessage.value=t
}}),onOpen:({session:t})=>{r.value=null,e.choose(t)
},onClose:()=>r.value=null}),e.newMessage.value&&g(pf,{desk:e,recipient:e.newMessage.value}),n.value&&g(hf,{onClose:()=>n.value=!1})]})}
var d5=520
;function f5({height:e,scale:t}){let n=hp()&&e*t<d5
;document.body.classList.toggle(`short`,n),document.body.style.setProperty(`--visible-height`,n?`${e*t}px`:null),n&&t===1&&scrollTo(0,0)
}
function p5(){let e=window.visualViewport
;if(e){f5(e);
for(let t
 of[`resize`,`scroll`])e.addEventListener(t,()=>f5(e))
}navigator.serviceWorker?.addEventListener(`message`,({data:e})=>j({...gp(`mine`),open:e.open},{step:!0}))
}
export{ch as A,rl as B,hg as C,oh as D,eg as E,gp as F,al as H,$ as I,Q as L,lm as M,om as N,sh as O,hp as P,el as R,o0 as S,_g as T,Y as U,X as V,_0 as _,a8 as a,l0 as b,gb as c,cy as d,ay as f,uv as g,rv as h,n8 as i,pm as j,ah as k,m4 as l,ny as m,l5 as n,o8 as o,oy as p,r8 as r,c8 as s,p5 as t,t3 as u,h0 as v,gg as w,c0 as x,u0 as y,_c as z};