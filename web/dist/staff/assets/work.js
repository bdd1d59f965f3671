const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./collaboration-InviteDialog.js`,`./shared.js`,`./shared.css`,`./assist-assist.js`,`./channels.js`,`./talk.js`,`./macros.js`,`./talk.css`,`./channels.css`,`./assist.css`,`./actions-actions.js`,`./Values.js`,`./Values.css`,`./RunDetails.js`,`./ArgumentFields.js`,`./email-email.js`,`./Recipients.js`,`./Recipients.css`,`./commands-KeyList.js`,`./palette.css`,`./commands-Palette.js`,`./contacts.js`,`./labels.js`,`./contacts.css`,`./parking-ParkDialog.js`,`./list-AwayDialog.js`,`./inbox-BulkActions.js`,`./inbox.css`,`./followUps-Reply.js`,`./Reply.css`,`./corrections-AfterClose.js`,`./corrections.css`,`./corrections-MergeDialog.js`,`./routing-Routing.js`,`./Routing.js`,`./Routing.css`,`./search-search.js`,`./search.css`,`./inbox-Directory.js`,`./preferences-SavedViews.js`,`./i18n2.js`,`./preferences-Notifications.js`,`./push.js`,`./Notifications.css`,`./review-Review.js`,`./Review.css`,`./preferences-push.js`]))=>i.map(i=>d[i])
;import{$ as e,$n as t,$r as n,A as r,An as i,Ar as a,At as o,B as s,Bn as c,Br as l,C as u,Cn as d,Cr as f,D as p,Dt as m,E as h,En as g,Et as _,F as v,Fn as y,Fr as b,Ft as x,G as S,Gn as C,H as w,Hn as T,Hr as E,Ht as ee,I as D,In as te,Ir as ne,J as re,Jn as O,Jr as ie,Jt as ae,K as oe,Kn as k,Kr as se,Ln as ce,Mn as le,Mt as ue,Nn as A,Nt as de,O as fe,On as j,Ot as pe,P as me,Pn as he,Qr as M,R as ge,Rn as _e,Rt as et,S as N,Sn as tt,Sr as P,T as nt,Tn as rt,Tt as F,U as it,Un as at,Ur as I,V as ot,Vn as st,Vr as L,Vt as ct,W as lt,Wt as ut,X as dt,Xr as ft,Y as pt,Yr as mt,Zr as R,_ as ht,_n as gt,_r as _t,an as en,at as tn,b as nn,bn as rn,br as an,ci as z,cr as on,ct as sn,dn as cn,dr as ln,dt as un,ei as dn,en as fn,er as pn,et as mn,fn as hn,fr as gn,ft as _n,g as er,h as tr,hr as nr,ii as rr,in as ir,ir as ar,it as or,j as sr,jn as cr,jr as lr,jt as ur,k as B,kn as dr,kr as fr,kt as pr,ln as mr,lr as hr,lt as V,mn as gr,mr as _r,mt as H,nn as ei,nr as U,nt as ti,or as ni,ot as ri,p as ii,pn as ai,pr as oi,pt as si,qn as ci,qr as W,qt as li,ri as G,rn as ui,rt as di,si as K,tn as fi,tt as pi,un as mi,ur as hi,ut as gi,v as _i,vn as ea,vr as ta,vt as na,w as ra,wn as ia,wt as aa,x as oa,xn as sa,y as ca,yn as la,yr as ua,z as da,zn as fa,zt as q}from"./shared.js";import{B as pa,C as ma,D as ha,F as ga,H as _a,J,K as eo,M as to,O as no,P as ro,Q as io,S as ao,T as oo,V as so,a as co,i as lo,it as uo,n as fo,nt as po,o as mo,ot as ho,q as go,rt as _o,st as es,t as ts,w as ns,x as rs,y as is}from"./channels.js";import{A as as,C as os,D as ss,E as cs,F as ls,L as us,M as ds,O as fs,R as ps,S as ms,T as hs,b as gs,i as _s,l as ec,n as tc,o as nc,r as rc,s as ic,t as ac,u as oc,x as sc,y as cc,z as lc}from"./talk.js";import{i as uc,n as dc,r as fc,t as pc}from"./macros.js";import{d as mc,f as hc,i as gc,n as _c,r as el}from"./contacts.js";var Y=E({"title.calm":`Holdfast Inbox`,"title.offer":`{name} is waiting`,"title.unread":`({count}) Holdfast Inbox`,"notify.reply":`New message: {name}`,"notify.offer":`{name} is waiting for you`,"own.ready":`Available`,"own.notReady":`Unavailable`,"own.unsure":`{state} (not confirmed)`,"own.go":`Set to Available`,"own.rest":`Set to Unavailable`,"own.toggle":`Toggle availability`,"own.menu":`Set status`,"away.go":`Away until…`,"away.title":`Absence`,"away.hint":`Your conversations stay yours. Until you return, the team sees at once those that need a reply.`,"away.day":`First day back`,"away.save":`Save`,"away.end":`I am back`,"own.notifications":`Notifications…`,"own.signOut":`Sign out`,"reason.break":`Break`,"reason.lunch":`Lunch`,"reason.after":`After-call work`,"reason.training":`Training`,"sound.off":`Sound: off`,"sound.low":`Sound: low`,"sound.full":`Sound: on`,"offer.title":`Offers`,"offer.left":`seconds left`,"offer.waits":`Wait time {time}.`,"offer.before":`Previously offered to {names}.`,"offer.afterwards":`The chat has ended and needs follow-up.`,"offer.accept":`Accept`,"offer.decline":`Decline`,"offer.acceptWhom":`Accept {name}`,"offer.declineWhom":`Decline {name}`,"list.title":`Conversations`,"list.waiting":`Live: needs reply`,"list.answered":`Live: replied`,"list.filing":`Wrap-up`,"list.finished":`Completed`,"line.writes":`Typing…`,"line.taking":`Connecting…`,"line.draft":`Draft:`,"line.unread":{one:`unread message`,other:`unread messages`},"sheet.title":`Conversation with {name}`,"sheet.back":{one:`Back to list, {count} waiting`,other:`Back to list, {count} waiting`},"sheet.closes":`This chat is inactive and will close in {time} unless a message is sent.`,"sheet.leftMessage":`Left a message`,"sheet.awayEmail":`{name} is away and will get your reply by email, at {email}.`,"sheet.away":`{name} is away and will see your messages on return.`,"lost.since":`Offline since {time}.`,"lost.writeOn":`You can keep typing. Messages are sent when the connection is restored.`,"pending.anyway":`Send anyway`,"pending.again":`Retry`,"pending.back":`Cancel sending`,"write.to":`Message type`,"write.toCustomer":`Reply to {name}`,"write.toColleagues":`Internal note`,"write.unseen":`Not visible to {name}`,"write.whisper":`Add note`,"write.yours":`You can now reply to {name}. This is still an internal note.`,"write.lostFile":`The browser no longer has {file}. Attach it again.`,"write.whisperHint":`Write an internal note`,"write.how":`{key}: internal note`,"write.back":`{key}: reply to customer`,"responses.open":`Responses`,"responses.title":`Responses`,"responses.seen":`Preview for {name}`,"responses.noFile":`Remove attachment`,"responses.take":`insert`,"responses.none":`No matching responses. Press Enter to send the text as typed.`,"choices.open":`Add quick replies`,"choices.lines":`Quick replies, one per line`,"choices.drop":`Remove quick replies`,"transfer.go":`Transfer`,"transfer.long":`Transfer to a queue or agent`,"transfer.to":`Queue or agent`,"transfer.queue":`Queue`,"transfer.agentAway":`{name} cannot accept now. The customer will wait, or get another agent.`,"transfer.queueAway":`Nobody in this queue can accept now. The customer will wait.`,"transfer.note":`Transfer note`,"transfer.unknown":`No queue or agent is named {name}. Choose one of: {names}.`,"more.title":`More`,"more.close":`End chat and start wrap-up`,"more.leave":`Return to queue`,"more.leaveCoaching":`Leave conversation`,"done.taking":`Connecting to {name}…`,"done.file":`The chat has ended. Choose an outcome and complete it.`,"done.done":`Completed.`,"done.unsent":`Your reply was not sent`,"done.as":`Completed: {result}.`,"done.next":`Next: {name}`,"done.close":`Dismiss`,"person.title":`Customer`,"person.long":`Show customer details and history`,"person.close":`Close`,"person.proved":`Verified: {identity}`,"person.said":`Unverified`,"past.title":`Previous conversation: {service}, {day}`,"past.back":`Back to current conversation`,"past.loads":`Loading conversation…`,"notes.later":`Cancel`,"people.title":`Participants`,"people.you":`You`,"people.away":`Away`,"people.writes":`Typing`,"people.watches":`Monitoring`,"people.coaches":`Coaching`,"people.bot":`Bot`,"people.youAnswer":`Agent`,"people.answers":`Agent`,"finish.long":`Complete with an outcome`,"finish.result":`Outcome`,"finish.note":`Closing note`,"finish.go":`Complete`,"finish.unknown":`No outcome is named {name}. Choose one of: {names}.`,"embedded.notYours":`This conversation appears here when it is offered or assigned to you.`,"empty.title":`No open conversations`,"empty.nobody":`No customers waiting`,"empty.queued":{one:`{count} live chat in the queue`,other:`{count} live chats in the queue`},"empty.offer":`Select Accept or press {key}.`,"empty.some":`No conversation selected`,"empty.ready":`You are available. A sound plays when a live chat is offered to you.`,"empty.notReady":`You are unavailable, so no live chats are offered to you.`,"status.room":`of {capacity} live chats`,"status.line":{one:`{count} in queue, waiting {time}`,other:`{count} in queue, longest wait {time}`},"status.nobody":`0 in queue`,"status.unsent":{one:`{count} unsent message`,other:`{count} unsent messages`},"status.try":`Reconnect now`,"status.mute":`Click anywhere to enable sound`,"trouble.close":`Close`,"commands.title":`Commands`,"commands.here":`Conversation with {name}`,"commands.self":`You`,"commands.others":`Conversations`,"commands.none":`No matches`,"commands.choose":`select`,"commands.do":`run`,"keys.title":`Keyboard shortcuts`,"keys.accept":`Accept offer`,"keys.decline":`Decline offer`,"keys.next":`Next conversation`,"keys.previous":`Previous conversation`,"keys.nth":`Go to conversation 1 to 9`,"keys.part":`Move between panels`,"keys.write":`Focus the message box`,"keys.change":`{command}, {key}: change shortcut`,"keys.press":`Press keys`,"keys.how":`To change a shortcut, select it and press the new keys. Escape restores the default.`,"keys.taken":`{key} is already in use.`,"keys.bare":`{key} is needed for typing. Combine it with Ctrl or Alt.`,"keys.close":`Close`,"reason.noAnswer":`No answer`,"own.noAnswer":`You are now unavailable because of missed offers.`,"status.load":`of {capacity} capacity in use`,"status.external":`External work: {names}`,"person.verified":`Verified`,"person.previous":`Last agent`,"commands.findContacts":`Search commands, conversations and contacts`,"commands.contacts":`Contacts`,"why.title":`Why me:`,"why.preferred":`You are this customer's preferred agent.`,"why.only":`You are the only eligible agent.`,"why.first":`Best match of {count} eligible agents, idle for {idle}.`,"why.skills":`Skills: {skills}.`,"why.expanded":`Routing was expanded to tier {tier}.`,"offer.consult":`{name} asks for a consult`,"offer.conference":`{name} invites you to a conference`,"offer.transferred":`Transferred by {name}`,"offer.colleague":`A colleague`,"pull.takeWhom":`Take {name}`,"invite.go":`Invite`,"invite.long":`Invite a colleague`,"invite.find":`Search by name, skill or queue`,"invite.whom":`Colleague or queue`,"invite.load":`load {load} of {capacity}`,"invite.available":`{count} available`,"invite.signedOut":`Signed out`,"invite.mode":`Type`,"invite.consult":`Consult`,"invite.consultHint":`Hidden from {name}. The colleague writes only internal notes.`,"invite.conference":`Conference`,"invite.conferenceHint":`The colleague joins visibly and can write to {name}.`,"invite.note":`Note for the colleague`,"invite.notSignedIn":`This colleague is not signed in.`,"invite.atCapacity":`This colleague does not have enough free capacity.`,"people.consult":`Consulting`,"people.conference":`In conference`,"people.invited.consult":`Asked to consult`,"people.invited.conference":`Invited to conference`,"colleague.conference":`Add to conference`,"colleague.conferenceWhom":`Add {name} to the conference`,"colleague.transfer":`Transfer`,"colleague.transferWhom":`Transfer to {name}`,"colleague.remove":`Remove`,"colleague.removeWhom":`Remove {name}`,"colleague.cancelWhom":`Cancel the invitation to {name}`,"colleague.leave.consult":`Leave consult`,"colleague.leave.conference":`Leave conference`,"transfer.step":`Flow step`,"transfer.toOrStep":`Queue, agent or flow step`,"transfer.return":`Offer the conversation to me afterwards`,"park.go":`Snooze`,"park.long":`Snooze this conversation`,"park.hint":`Until the customer writes, or until:`,"park.until":`Snooze until {due}`,"park.options":`More options`,"park.due":`Until`,"park.workbin":`Keep for`,"park.onDue":`If the customer has not written by then`,"park.route":`Open it again`,"park.close":`Complete it`,"park.note":`Note for the next agent`,"park.send":`Send and snooze`,"done.parked":`Snoozed until {due}.`,"followUp.unanswered":`Not answered`,"followUp.action":`Check action`,"followUp.delayed":`The reply has not been sent yet. Holdfast keeps trying, and then takes it off this list.`,"followUp.undelivered":`Not delivered`,"followUp.text":`Your reply`,"followUp.send":`Send reply`,"followUp.dismiss":`Dismiss`,"followUp.close":`Close`,"followUp.gone":`A colleague has already replied to this conversation or dismissed it.`,"followUp.channel":`Your reply starts a new conversation on the customer's channel.`,"followUp.email":`The customer gets your reply by email and in the chat window.`,"followUp.template":`The reply window has closed. You can only send an approved template.`,"followUp.no_email_address":`There is no email address to write to. The customer sees your reply only if they return to the chat.`,"followUp.no_public_url":`This service sends no email without a public URL. The customer sees your reply only if they return to the chat.`,"followUp.no_mail_server":`Email is not set up. The customer sees your reply only if they return to the chat.`,"followUp.email_bounced":`The email address was rejected. The customer sees your reply only if they return to the chat.`,"followUp.email_failed":`The last email could not be sent. If your reply fails too, the conversation is listed again.`,"followUp.session_open":`A later conversation with this customer is open. Reply there.`,"followUp.unconfigured":`The customer cannot be reached: the channel no longer exists, or the unit has no service.`,"followUp.opted_out":`The customer cannot be reached: they have opted out of messages on this channel.`,"followUp.blocked":`The customer cannot be reached while they are blocked.`,"followUp.reply_window_closed":`The customer cannot be reached: the reply window has closed, and the channel has no template.`,"workbin.resume":`Resume`,"workbin.resumeWhom":`Resume {name}`,"thread.title":`Earlier in this thread`,"tags.title":`Conversation tags`,"tags.add":`Add tag`,"line.overdue":`Overdue`,"sheet.overdue":`The reply to {name} is overdue.`,"list.compose":`Start a conversation`,"list.rejected":`Not saved: {name}`,"done.why":`Why?`,"done.whyLong":`Routing details`,"done.coach":`Monitor or coach`,"finish.spam":`Mark as spam`,"finish.uploading":`The conversation is completed as soon as your message and its files have been sent.`,"finish.fileFailed":`Still open: a message or file was not sent. Send it again or remove it first.`,"finish.noReply":`No reply needed`,"finish.send":`Send and complete`,"assign.go":`Assign`,"assign.title":`Assign this conversation`,"assign.me":`Assign to me`,"assign.find":`Find a colleague or team`,"assign.queue":`Team, unassigned`,"mention.title":`Colleagues`,"mention.hint":`Write an internal note. Type @ to notify a colleague.`,"mention.notifies":`Notifies {names}`,"sheet.replying":{one:`{names} is replying…`,other:`{names} are replying…`},"sheet.replyDue":`Reply by {due}`},{de:()=>L(()=>import(`./desk-de.js`),[],import.meta.url)})
,tl={commands:`Ctrl K`,keys:`?`,accept:`Alt A`,decline:`Alt N`,ready:`Alt R`,next:`Alt ↓`,previous:`Alt ↑`,nth:`Alt 1…9`,whisper:`Alt W`,transfer:`Alt T`,person:`Alt P`,finish:`Ctrl E`,part:`F6`,write:`Esc`,invite:`Alt I`,tag:`Alt G`,park:`Alt L`,sendAndPark:`Ctrl Enter`,sendAndComplete:`Ctrl Shift Enter`}
,nl=[`keys`,`nth`,`part`,`write`,`sendAndPark`,`sendAndComplete`]
,rl=new _t(`localStorage`,`holdfast.desk.`)
,il=n(rl.get(`keys`)??{})
,X=e=>il.value[e]??tl[e]
;function al(e,t){let n=Object.keys(tl)
;if(t&&n.some(n=>n!==e&&X(n)===t))return!1;let{[e]:r,...i}=il.value
;return il.value=t&&t!==tl[e]?{...i,[e]:t}:i,rl.set(`keys`,il.value),!0}
var ol={ArrowDown:`↓`,ArrowUp:`↑`,Escape:`Esc`," ":`Space`}
;function sl({key:e,code:t,altKey:n,ctrlKey:r,metaKey:i,shiftKey:a}){if(n&&r)return null;let o=/^[a-z0-9]$/i.test(e)?e:t.match(/^(?:Key|Digit)(.)$/)?.[1]??e
,s=ol[e]??(n?o:e)
,c=[(r||i)&&`Ctrl`,n&&`Alt`,a&&s.length>1&&`Shift`].filter(Boolean)
;return[...c,s.length===1&&c.length?s.toLocaleUpperCase(`en`):s].join(` `)}
function cl(e){let t=sl(e)
;if(!t)return null;let n=t.match(/^Alt ([1-9])$/)?.[1]
;if(n)return{name:`nth`,nth:Number(n)};let r=Object.keys(tl).find(e=>X(e)===t)
;return r?{name:r}:null}
function ll({tier:e,eligible:t,idle_s:n,levels:r}){if(e===0)return Y(`why.preferred`);let i=at(r)
;return[t>1?Y(`why.first`,{count:t,idle:sn(n)}):Y(`why.only`),i&&Y(`why.skills`,{skills:i}),e>1&&Y(`why.expanded`,{tier:e})].filter(Boolean).join(` `)}
function ul({mode:e,from:t,nick:n,session:i},a){if(e)return Y(`offer.${e}`,{name:t?I(j(t)):Y(`offer.colleague`)});let o=r(n,i)
;return Y(a,{name:a===`title.offer`?o:I(o)})}
function dl({offer:e,rings:t,onAccept:n,onDecline:i}){let{nick:a,service:o,queue:s,since:c,afterwards:l,agents:u=[],deadline:d,heard:f,mode:p,reasons:m,channel:h}=e
,_=e.note||e.summary||e.first
,v=Date.parse(d)
,y=Math.max(0,Math.ceil((v-tn.value)/1e3))
,b=r(a,e.session)
,x=[o&&T(o),fa(s)].filter((e,t,n)=>e&&n.indexOf(e)===t)
,S=u.map(j).join(`, `)
,C=g(`span`,{class:`left`,children:[y,g(`span`,{class:`unseen`,children:[` `,Y(`offer.left`)]})]})
,w=g(`div`,{class:`tide`,style:{"--t":(v-tn.value)/Math.max(1,v-f)}})
;return t?g(`li`,{class:`offer rings ${p||m||e.from?`explained`:``}`,"data-reservation":e.reservation,children:[g(`div`,{class:`row`,children:[g(`div`,{class:`grow`,children:[g(`b`,{dir:`auto`,children:b}),g(`p`,{class:`row small-text soft`,children:[h?g(ho,{channel:h}):g(ia,{size:`small`}),g(`span`,{class:`cut`,children:x.join(`, `)})]})]}),C]}),p&&g(`b`,{children:ul(e,`title.offer`)}),!p&&e.from&&g(`b`,{children:Y(`offer.transferred`,{name:I(j(e.from))})}),_&&g(`p`,{class:`first`,dir:`auto`,title:_,children:_}),l&&g(`p`,{class:`small-text`,children:Y(`offer.afterwards`)}),!l&&!p&&(c||S)&&g(`p`,{class:`small-text soft`,children:[c&&Y(`offer.waits`,{time:sn(ri(c))}),` `,S&&Y(`offer.before`,{names:I(S)})]}),m&&!p&&g(`p`,{class:`small-text soft why-me`,children:[g(`b`,{children:Y(`why.title`)}),` `,ll(m)]}),g(`div`,{class:`row`,children:[g(F,{primary:!0,class:`grow`,onClick:n,children:[Y(`offer.accept`),` `,g(`kbd`,{children:X(`accept`)})]}),g(F,{onClick:i,children:Y(`offer.decline`)})]}),w]}):g(`li`,{class:`offer brief`,"data-reservation":e.reservation,children:[g(`b`,{class:`cut grow`,dir:`auto`,title:[x.join(`, `),_].filter(Boolean).join(`
`),children:p?`${Y(`invite.${p}`)}: ${b}`:b}),g(ho,{channel:h,bare:!0}),C,g(F,{small:!0,"aria-label":Y(`offer.acceptWhom`,{name:b}),onClick:n,children:Y(`offer.accept`)}),g(F,{bare:!0,small:!0,iconLabel:Y(`offer.declineWhom`,{name:b}),icon:q,onClick:i}),w]})}
function fl(e,t,n){let r=e=>({consults:e,invitedAs:e.findLast(({agent:e})=>e===n)?.mode??null})
;switch(t.type){case`identified`:return{link:t};case`consult_requested`:return r([...e.consults,{consult:t.seq,mode:t.mode,target:t.target,agent:``}]);case`consult_offered`:case`consult_offer_ended`:return{};case`consult_accepted`:return r(e.consults.map(e=>e.consult===t.consult?{...e,agent:t.agent}:e));case`consult_ended`:return r(e.consults.filter(({consult:e})=>e!==t.consult));case`parked`:return{parked:t,overdue:null};case`unparked`:return{parked:null};case`inbox_changed`:return t.why===`routed`?{inbox:null}:{inbox:t,...t.state===`open`&&{parked:null},...!t.waiting_since&&{overdue:null}};case`seen`:return t.agent===n&&t.through>=e.mention?{mention:0}:{};case`completing`:return{completing:t};case`completion_canceled`:return{completing:null};case`linked`:return t.relation===`merged_into`?{mergedInto:t.linked_session}:{};case`tags_changed`:return t.of===`contact`?{}:{tags:[...new Set([...e.tags,...t.added])].filter(e=>!t.removed.includes(e))};case`rule_applied`:case`action`:case`follow_up_resolved`:return{};case`reply_deadline_missed`:return{overdue:t.kind}}}
var pl={link:null,consults:[],invitedAs:null,parked:null,inbox:null,completing:null,mergedInto:``,mention:0,wasMentioned:!1,tags:[],overdue:null,phase:`taking`,isClosed:!1,service:``,channel:``,queue:``,unit:``,thread:``,isOwnStart:!1,assigned:``,customer:0,nick:``,contact:{},data:{},email:null,identity:``,me:0,audience:`all`,here:new Map,since:null,last:null,read:0,disposition:``,closesAt:null,doneAt:``}
,ml=({phase:e,audience:t,invitedAs:n})=>e===`open`&&t===`all`&&!n
,hl=({inbox:e,isClosed:t})=>e?.why===`with_bot`&&!t
,gl=e=>e.overdue!==null&&ml(e)
,_l=({phase:e})=>e!==`done`&&e!==`reading`
;function eu(e,t){return e.inbox?{...e,phase:e.isClosed||e.completing?`done`:`open`,audience:`all`,invitedAs:null}:t&&(e.phase===`taking`||e.phase===`done`)?{...e,phase:`reading`}:e}
function tu(e,t){if(e.invitedAs===`consult`)return e;let n=e.inbox?e.inbox.waiting_since??null:t
;return{...e,since:e.isClosed||e.parked||!_l(e)?null:n}}
function nu(e,t,n){switch(t.type){case`created`:{let{service:e,channel:r=``,contact:i={},data:a={},identity:o=``,unit:s=``,thread:c=``}=t
,l=(t.by_staff??a[`system.started_by`])===n
;return{...pl,service:e,channel:r,unit:s,thread:c,contact:i,data:a,identity:o,isOwnStart:l}}case`joined`:return cu(e,t.party,n);case`left`:return lu(e,t,n);case`away`:case`back`:return{...e,here:pu(e.here,t.party,{away:t.type===`away`})};case`message`:return uu(e,t);case`notice`:return fu(e,t);case`attachment_pending`:return uu(e,{...t,type:`message`,text:t.name??``});case`message_edited`:return iu(e,t.of,t.text,t.seq);case`message_deleted`:return iu(e,t.of,``);case`message_redacted`:return t.field?e:au(e,t);case`reaction`:return t.emoji?{...e,last:{seq:t.seq,text:t.emoji,at:t.at,by:t.by??0}}:e;case`data`:return{...e,data:mu(e.data,t.set,t.removed)};case`delivery_target_added`:return t.kind===`email`?{...e,email:{target:t.target,address:t.address??``}}:e;case`delivery_target_removed`:return t.target===e.email?.target?{...e,email:null}:e;case`note`:return t.mentions?.includes(n)?{...e,mention:t.seq,wasMentioned:!0}:e;case`transferred`:return e.inbox&&`step`in t.to?ru({...e,inbox:null,parked:null},t.at):e;case`idle_alert`:return{...e,closesAt:t.closes_at};case`queued`:return{...e,queue:t.queue};case`assigned`:return ou(e,t,n);case`disposition`:return{...e,disposition:t.code};case`closed`:{let t=e.phase===`open`?`wrap-up`:e.phase
;return{...e,isClosed:!0,phase:t,since:null,closesAt:null,parked:null,overdue:null,completing:null}}case`concluded`:{let r=t.agent===e.assigned?{...e,assigned:``}:e
;return t.agent===n?ru(r,t.at):r}case`stopped`:return ru(e,t.at);case`identified`:case`consult_requested`:case`consult_offered`:case`consult_offer_ended`:case`consult_accepted`:case`consult_ended`:case`parked`:case`unparked`:case`inbox_changed`:case`seen`:case`completing`:case`completion_canceled`:case`linked`:case`rule_applied`:case`action`:case`tags_changed`:case`follow_up_resolved`:case`reply_deadline_missed`:return su(e,t,n);default:return t.type,e}}
var ru=(e,t)=>e.phase===`done`?e:{...e,phase:`done`,since:null,closesAt:null,doneAt:t}
,iu=(e,t,n,r)=>e.last&&e.last.seq===t?{...e,last:{...e.last,text:n,...r&&{edit:r}}}:e
;function au(e,{of:t,ranges:n}){let{last:r}=e
,i=r&&(r.edit??r.seq)===t
;return{...e,last:i?{...r,text:an(r.text,n)}:r}}
function ou(e,t,n){let r={...e,assigned:t.agent}
;return t.agent===n?{...r,phase:e.isClosed?`wrap-up`:`open`}:r}
function su(e,t,n){let r={...e,...fl(e,t,n)}
;return t.type===`parked`?{...r,closesAt:null}:!e.invitedAs&&r.invitedAs===`consult`?{...r,since:t.at}:e.invitedAs&&!r.invitedAs&&e.assigned!==n?ru(r,t.at):r}
function cu(e,t,n){let r=new Map(e.here).set(t.party,t)
;return t.role===`customer`?{...e,here:r,customer:t.party,nick:t.nick??``}:t.agent===n?{...e,here:r,phase:`open`,me:t.party,audience:t.audience??`all`}:{...e,here:r}}
function lu(e,{party:t,reason:n,at:r},i){let a=new Map(e.here)
;a.delete(t);
let o={...e,here:a}
;return e.audience!==`all`&&(e.invitedAs===`conference`||e.assigned===i)?o:t===e.me&&n!==`closed`&&e.phase===`open`?ru(o,r):o}
function uu(e,t){let n=du(e,t)
;if(e.invitedAs!==`consult`||t.audience!==`staff`)return n;let{seq:r,by:i=0,text:a,at:o}=t
;return{...n,last:{seq:r,text:a,at:o,by:i},since:i===e.me?null:e.since??o}}
function du(e,{seq:t,by:n=0,text:r,at:i,audience:a,external:o,new_text:s}){if(a!==void 0&&a!==`all`)return e;let c=e.here.get(n)
,l={...e,closesAt:null,last:{seq:t,text:r,at:i,by:n,...s&&{new_text:s}}}
;return n===e.customer&&n?l:o||c?.role===`agent`||c?.role===`supervisor`?{...l,overdue:null}:e}
function fu(e,t){let{by:n=0}=t
;if(t.kind===`read`)return n===e.me&&n?{...e,read:Math.max(e.read,t.read)}:e;if(t.kind===`file`&&t.attachment)return e.last?.text?e:iu(e,t.attachment,t.name);if(t.kind===`file`)return uu(e,{...t,type:`message`,text:t.name});if(t.kind!==`nick`)return ss(t)?{...e,closesAt:null}:e;let{nick:r}=t
,i=pu(e.here,n,{nick:r})
;return{...e,here:i,nick:n===e.customer?r:e.nick}}
function pu(e,t,n){let r=e.get(t)
;return r?new Map(e).set(t,{...r,...n}):e}
function mu(e,t={},n=[]){let r={...e,...t}
;for(let e
 of n)delete r[e];
return r}
var hu=n(document.hasFocus())
,gu=()=>{hu.value=document.hasFocus()
}
;for(let e
 of[`focus`,`blur`])window.addEventListener(e,gu);
document.addEventListener(`visibilitychange`,gu);
var _u=null
;addEventListener(`focusin`,({target:e})=>{e.closest?.(`dialog`)||(_u=e)
});
var ed=3
,td=120
,nd=[[659,0],[880,.16]]
,rd=n(!1)
,Z=null
;function id(){if(!(Z??=typeof AudioContext>`u`?null:new AudioContext)||Z.state===`running`)return;let{state:e}=Z
;Z.resume().then(()=>{rd.value=!1
}),rd.value=e===`suspended`&&!navigator.userActivation?.hasBeenActive
}
function ad(e,t,n){if(!Z)return null;let r=Z.createOscillator()
,i=Z.createGain()
;return r.frequency.value=t,i.gain.setValueAtTime(0,e),i.gain.linearRampToValueAtTime(n,e+.02),i.gain.exponentialRampToValueAtTime(.001,e+.5),r.connect(i).connect(Z.destination),r.start(e),r.stop(e+.5),r}
function od(e,t){id();
let n=Z?.currentTime??0
,r=[]
;for(let i=0
;i<Math.min(Math.max(e,1),td);i+=ed)for(let[e,a]
of nd)r.push(ad(n+i+a,e,t));
return()=>{for(let e
 of r)e?.stop()
}}
function sd(e){id(),ad(Z?.currentTime??0,587,e/2)
}
function cd(e,t,n){if(typeof Notification>`u`||Notification.permission!==`granted`)return null;try{let r=new Notification(e,t)
;return r.onclick=()=>{window.focus(),n?.()
},r}catch{return null}}
function ld(e){return[...e.held.value.filter(({unread:t,session:n})=>t.value>0&&e.isActive(n)).map(({session:t,name:n,unread:r})=>({session:t,name:n,count:r.value,open:()=>e.choose(t)})),...e.lists.unread.value.map(t=>({session:t.session,name:r(t.nick,t.session),count:1,open:()=>e.choose(t.session)}))]}
function ud(e,t){let n=new Map
,r=r=>{for(let[e,{note:t}]
of n)r.some(t=>t.session===e)||(t?.close(),n.delete(e));
let i=e.isSettled&&t.isFirst&&!t.isLookedAt
;for(let{session:e,name:t,count:a,open:o}
of r){let r=n.get(e)
,s=i&&a>(r?.count??0)?cd(Y(`notify.reply`,{name:I(t)}),{tag:e},o):r?.note
;n.set(e,{count:a,note:s})
}}
,i=M(()=>{let t=ld(e)
;mt(()=>r(t))
})
;return()=>{i(),r([])
}}
var dd=(e,t,n=``)=>`data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${rt}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${n}</svg>`)}`
,fd={calm:dd(`#0b5f74`,`#fff`),unread:dd(`#0b5f74`,`#fff`,`<circle cx="19" cy="5" r="5" fill="#f3b766"/>`),rings:dd(`#d23a2b`,`#fff`)}
;function pd(e,t){document.title!==t&&(document.title=t);
let n=document.querySelector(`link[rel="icon"]`)
;n&&n.href!==fd[e]&&(n.href=fd[e])
}
var md=class{constructor(e){this.isFirst=!navigator.locks,this.id=P(),this.looked=new Set,this.ended=new AbortController;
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
,hd=1e4
,gd=new _t(`localStorage`,`holdfast.desk.`)
,_d={off:0,low:.06,full:.25}
,ef=n(gd.get(`loudness`)??`full`)
;function tf(){typeof Notification<`u`&&Notification.permission==="default"&&Notification.requestPermission()
}
function nf(e){let t=new md(e.agent)
,n=new Map
,r=new AbortController
;for(let e
 of[`pointerdown`,`keydown`])window.addEventListener(e,id,{signal:r.signal});
let i=n=>{let r=(Date.parse(n.deadline)-e.time())/1e3
,i=t.isFirst?od(r,_d[ef.peek()]):()=>{}
,a=t.isFirst&&!t.isLookedAt?cd(ul(n,`notify.offer`),{body:n.service??n.queue,tag:n.reservation}):null
;return()=>{i(),a?.close()
}}
,a=M(()=>{let t=e.offers.value
;for(let e
 of t)n.has(e.reservation)||n.set(e.reservation,i(e));
for(let[e,r]
of n)t.some(t=>t.reservation===e)||(r(),n.delete(e))
})
,o=R(()=>e.held.value.filter(t=>!hu.value||t!==e.current.value).reduce((e,t)=>e+t.unread.value,e.lists.unread.value.length))
,s=o.peek()
,c=0
,l=M(()=>{let n=o.value
;n>s&&e.isSettled&&t.isFirst&&Date.now()-c>hd&&(c=Date.now(),sd(_d[ef.peek()])),s=n
})
,u=ud(e,t)
,d=R(()=>e.held.value.filter(({facts:e})=>gl(e.value)).length)
,f=d.peek()
,p=M(()=>{d.value>f&&e.isSettled&&t.isFirst&&sd(_d[ef.peek()]),f=d.value
})
,m=M(()=>{let[t]=e.offers.value
;if(t)return pd(`rings`,ul(t,`title.offer`));let n=o.value
;pd(n?`unread`:`calm`,n?Y(`title.unread`,{count:n}):Y(`title.calm`))
})
;return()=>{for(let e
 of[a,l,u,p,m,...n.values()])e();
r.abort(),t.stop()
}}
var Q=E({views:`Views`,"view.mine":`Mine`,"view.follow_up":`Follow-up`,"view.all":`All`,"empty.mine":`Nothing is assigned to you. New work is under Team.`,"empty.follow_up":`No conversations need a follow-up.`,partial:`This list may be incomplete at the moment.`,"status.waiting":`Waiting`,"status.active":`Active`,"status.wrap_up":`Wrap-up`,"status.unassigned":`Unassigned`,"status.parked":`Snoozed`,"status.follow_up":`Needs follow-up`,"status.closed":`Completed`,select:`Select {name}`,"select.all":`Select all`,selected:`{count} selected`,actions:`Actions for the selection`,take:`Take`,assign:`Assign`,tag:`Tag`,close:`Complete`,"assign.title":{one:`Assign {count} conversation`,other:`Assign {count} conversations`},"assign.hint":`Snoozed conversations move to this agent and stay snoozed.`,"assign.how":`Handover`,"assign.offer":`Offer now, then to colleagues`,"assign.keep":{one:`Keep for them for {count} hour`,other:`Keep for them for {count} hours`},"assign.kept":`They return to the queue after that time, or when the customer writes. Reply deadlines stop. Live chats cannot wait, and are offered now.`,"tag.title":{one:`Tag {count} conversation`,other:`Tag {count} conversations`},"tag.name":`Tag`,"close.title":{one:`Complete {count} conversation`,other:`Complete {count} conversations`},"close.hint":`Open chats end for the customer too, and unanswered ones move to Needs follow-up. Selected follow-ups are dismissed. That cannot be undone, except in the team inbox.`,"close.none":`None`,results:`Results`,"results.running":`Working on {number} of {total}…`,"results.done":`{done} of {total} succeeded`,"results.hide":`Hide results`,"done.taken":`Taken`,"done.transferred":`Transferred to {name}`,"done.offered":`Queued for {name}, or else the next available agent`,"done.moved":`Kept for {name}`,"done.tagged":`Tagged {name}`,"done.closed":`Completed`,"done.dismissed":`Follow-up dismissed`,"done.left":`Still open, because a colleague is in it`,"failed.notYours":`Take this conversation first.`,"failed.taken":`{name} has taken this conversation in the meantime.`,"failed.unread":`Skipped: the customer has written again`,"failed.woken":`This conversation is no longer snoozed.`,"failed.ended":`This conversation has already ended.`,"failed.target":`This queue or agent cannot serve the conversation.`,unreadable:`Take this conversation to read it.`,withBot:`With the bot`,"withBot.hint":`Your reply takes over.`,takeOver:`Take over`,reopen:`Reopen`,loading:`Loading…`,pages:`List pages`,page:`Page {number}`,"page.empty":`This page has no entries.`,previous:`Previous`,next:`Next`,"contacts.search":`Search`,"contacts.example":`Name, email, phone or customer number`,"contacts.count":{one:`{count} contact`,other:`{count} contacts`},"contacts.paged":`This list is unsorted, because there are too many contacts. Search to find a person.`,"contacts.first":`The first {count} matches. Type more to narrow them.`,"contacts.none":`No contacts match.`,"contacts.empty":`No contacts yet. Customers appear here when they identify themselves, or when an admin imports them.`,"contacts.type":`Type the start of a name, or an email address, phone number or customer number.`,"view.team":`Team`,"view.open":`Open`,"view.snoozed":`Snoozed`,"view.go":`Go to {name}`,"empty.team":`Nobody is waiting for the team.`,"empty.open":`No conversations are open.`,"empty.snoozed":`No conversations are snoozed.`,"empty.filtered":`Nothing in this list matches.`,omitted:`Live chats not shown: {count}.`,"group.queued":`In the queue`,"group.live":`Live chats`,"group.mentions":`Mentions`,"group.waiting":`Needs reply`,"group.bot":`With the bot`,"group.answered":`Replied`,"group.snoozed":`Snoozed`,"group.follow_up":`Needs follow-up`,"status.open":`Open`,"status.late":`Waiting over {time}`,"status.overdue":`Overdue`,mentioned:`Mentioned`,unread:`Unread`,more:`Show more`,search:`Search this list`,"search.all":`Search all conversations`,filter:`Filter`,"filter.state":`Status`,"filter.queue":`Queue`,"filter.service":`Service`,"filter.channel":`Channel`,"filter.agent":`Agent`,"filter.unit":`Unit`,"filter.tag":`Tag`,checked:`Only the first {count} conversations were checked. Show more checks the next ones.`,"filter.web":`Web chat`,"filter.any":`Any`,"filter.remove":`Remove filter: {label}`,"select.none":`Clear selection`,spam:`Spam`,"done.assigned":`Assigned to {name}`,undo:`Undo`,"done.undone":`Open again`,"done.merged":`Merged into another conversation`,"merge.open":`Open that conversation`,"reopen.silently":`Reopen without a message`,"note.add":`Add a note`,"note.text":`Internal note`,merge:`Merge`,"merge.title":`Merge into another email`,"merge.hint":`This conversation closes. Its messages and later replies appear in the one that you choose. A merge cannot be undone.`,"merge.none":`This customer has no other open email on this channel.`,"merge.confirm":`{source} and {target} are the same person. Replies go only to {target}.`,"merge.unverified":`{address} (not verified)`,"done.spam":`Marked as spam`,conversation:`Conversation`,gone:`This conversation does not exist, or you do not have access to it.`,erased:`This conversation was erased. Its messages and files no longer exist.`},{de:()=>L(()=>import(`./inbox-de.js`),[],import.meta.url)})
;function rf(e,{consult:t,mode:n,agent:r}){let i=e.facts.value.consults.some(e=>!e.agent&&`agent`in e.target&&e.target.agent===r)
,a=(e,t)=>({name:e,label:Y(`colleague.${e}Whom`,{name:j(r)}),run:t})
;return[...n===`consult`&&!i?[a(`conference`,()=>e.request({op:`consult`,agent:r,mode:`conference`}))]:[],a(`transfer`,()=>e.request({op:`transfer`,agent:r})),a(`remove`,()=>e.request({op:`end_consult`,consult:t}))]}
function af({one:e,consult:t}){let n=[`consult`,`transfer`,`end_consult`].some(t=>e.isPending(t))
;return g(`div`,{class:`colleague-actions`,role:`group`,"aria-label":j(t.agent),children:rf(e,t).map(({name:e,label:t,run:r})=>g(F,{small:!0,title:t,disabled:n,onClick:r,children:Y(`colleague.${e}`)},e))})}
function of({one:e,consult:{consult:t,mode:n,target:r}}){let i=ec(r)
;return g(`li`,{children:[g(aa,{icon:et}),g(`span`,{class:`grow cut`,children:i}),g(`span`,{class:`small-text soft`,children:Y(`people.invited.${n}`)}),ml(e.facts.value)&&g(F,{bare:!0,small:!0,"aria-label":Y(`colleague.cancelWhom`,{name:i}),onClick:()=>e.request({op:`end_consult`,consult:t}),children:Y(`notes.later`)})]})}
var sf=V(async()=>(await L(async()=>{let{InviteDialog:e}=await import(`./collaboration-InviteDialog.js`)
;return{InviteDialog:e}},__vite__mapDeps([0,1,2]),import.meta.url)).InviteDialog)
,cf=V(async()=>(await L(async()=>{let{Articles:e}=await import(`./assist-assist.js`)
;return{Articles:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).Articles)
,lf=V(async()=>(await L(async()=>{let{AssistBar:e}=await import(`./assist-assist.js`)
;return{AssistBar:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).AssistBar)
,uf=V(async()=>(await L(async()=>{let{Summary:e}=await import(`./assist-assist.js`)
;return{Summary:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).Summary)
,df=V(async()=>(await L(async()=>{let{Translation:e}=await import(`./assist-assist.js`)
;return{Translation:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).Translation)
,ff=V(async()=>(await L(async()=>{let{ActionCards:e}=await import(`./actions-actions.js`)
;return{ActionCards:e}},__vite__mapDeps([10,11,1,2,12,13,14]),import.meta.url)).ActionCards)
,pf=V(async()=>(await L(async()=>{let{ActionPanel:e}=await import(`./actions-actions.js`)
;return{ActionPanel:e}},__vite__mapDeps([10,11,1,2,12,13,14]),import.meta.url)).ActionPanel)
,mf=V(async()=>(await L(async()=>{let{EmailBox:e}=await import(`./email-email.js`)
;return{EmailBox:e}},__vite__mapDeps([15,16,1,2,4,5,6,7,8,17]),import.meta.url)).EmailBox)
,hf=V(async()=>(await L(async()=>{let{NewMessage:e}=await import(`./email-email.js`)
;return{NewMessage:e}},__vite__mapDeps([15,16,1,2,4,5,6,7,8,17]),import.meta.url)).NewMessage)
,gf=V(async()=>(await L(async()=>{let{ReplyRecipients:e}=await import(`./email-email.js`)
;return{ReplyRecipients:e}},__vite__mapDeps([15,16,1,2,4,5,6,7,8,17]),import.meta.url)).ReplyRecipients)
,_f=V(async()=>(await L(async()=>{let{KeyList:e}=await import(`./commands-KeyList.js`)
;return{KeyList:e}},__vite__mapDeps([18,1,2,19]),import.meta.url)).KeyList)
,ep=V(async()=>(await L(async()=>{let{Palette:e}=await import(`./commands-Palette.js`)
;return{Palette:e}},__vite__mapDeps([20,1,2,21,5,6,7,22,4,8,23,19]),import.meta.url)).Palette)
,tp=V(async()=>(await L(async()=>{let{ParkDialog:e}=await import(`./parking-ParkDialog.js`)
;return{ParkDialog:e}},__vite__mapDeps([24,1,2]),import.meta.url)).ParkDialog)
,np=V(async()=>(await L(async()=>{let{AwayDialog:e}=await import(`./list-AwayDialog.js`)
;return{AwayDialog:e}},__vite__mapDeps([25,1,2]),import.meta.url)).AwayDialog)
,rp=V(async()=>(await L(async()=>{let{BulkBar:e}=await import(`./inbox-BulkActions.js`)
;return{BulkBar:e}},__vite__mapDeps([26,1,2,27]),import.meta.url)).BulkBar)
,ip=V(async()=>(await L(async()=>{let{Reply:e}=await import(`./followUps-Reply.js`)
;return{Reply:e}},__vite__mapDeps([28,1,2,4,5,6,7,8,16,17,29]),import.meta.url)).Reply)
,ap=V(async()=>(await L(async()=>{let{AfterClose:e}=await import(`./corrections-AfterClose.js`)
;return{AfterClose:e}},__vite__mapDeps([30,1,2,5,6,7,31]),import.meta.url)).AfterClose)
,op=V(async()=>(await L(async()=>{let{MergeDialog:e}=await import(`./corrections-MergeDialog.js`)
;return{MergeDialog:e}},__vite__mapDeps([32,1,2,4,5,6,7,8,31]),import.meta.url)).MergeDialog)
,sp=V(async()=>(await L(async()=>{let{Routing:e}=await import(`./routing-Routing.js`)
;return{Routing:e}},__vite__mapDeps([33,34,1,2,35]),import.meta.url)).Routing)
,cp=V(async()=>(await L(async()=>{let{Finder:e}=await import(`./search-search.js`)
;return{Finder:e}},__vite__mapDeps([36,1,2,4,5,6,7,8,21,22,23,37]),import.meta.url)).Finder)
,lp=V(async()=>(await L(async()=>{let{ItemSheet:e}=await import(`./search-search.js`)
;return{ItemSheet:e}},__vite__mapDeps([36,1,2,4,5,6,7,8,21,22,23,37]),import.meta.url)).ItemSheet)
,up=V(async()=>(await L(async()=>{let{Matches:e}=await import(`./search-search.js`)
;return{Matches:e}},__vite__mapDeps([36,1,2,4,5,6,7,8,21,22,23,37]),import.meta.url)).Matches)
,dp=V(async()=>(await L(async()=>{let{RecordDetails:e}=await import(`./search-search.js`)
;return{RecordDetails:e}},__vite__mapDeps([36,1,2,4,5,6,7,8,21,22,23,37]),import.meta.url)).RecordDetails)
,fp=V(async()=>(await L(async()=>{let{Directory:e}=await import(`./inbox-Directory.js`)
;return{Directory:e}},__vite__mapDeps([38,1,2,21,5,6,7,22,4,8,23,27]),import.meta.url)).Directory)
,pp=V(async()=>(await L(async()=>{let{SavedViews:e}=await import(`./preferences-SavedViews.js`)
;return{SavedViews:e}},__vite__mapDeps([39,1,2,40]),import.meta.url)).SavedViews)
,mp=V(async()=>(await L(async()=>{let{SaveView:e}=await import(`./preferences-SavedViews.js`)
;return{SaveView:e}},__vite__mapDeps([39,1,2,40]),import.meta.url)).SaveView)
,hp=V(async()=>(await L(async()=>{let{NotificationsDialog:e}=await import(`./preferences-Notifications.js`)
;return{NotificationsDialog:e}},__vite__mapDeps([41,1,2,40,42,43]),import.meta.url)).NotificationsDialog)
,gp=[`mine`,`team`,`open`,`snoozed`,`follow_up`,`all`]
,$=R(()=>[...gp,`contacts`].find(e=>e===u.value.view)??`mine`)
,_p=()=>matchMedia(`(max-width: 720px)`).matches
;function em(e){let t=Object.keys(u.peek()).filter(e=>e!==`open`||_p())
;return{...Object.fromEntries(t.map(e=>[e,``])),view:e}}
var tm={waiting:`team`,parked:`snoozed`}
;function nm(){let[e,t=``,n]=location.hash.slice(1).split(`/`)
;e===`contacts`&&N(em(e)),e===`inbox`&&N({...em(tm[t]??t),...n&&{open:n}})
}
nm(),addEventListener(`hashchange`,nm);
var rm={mine:en,team:la,open:ue,snoozed:et,follow_up:mr,all:cn}
,im=({queue:e})=>t.value||!!A.value?.queues.some(t=>t.pull&&t.queue===e)
,am=e=>e.board.value?.waiting.filter(t=>im(t)&&!e.isActive(t.session))??[]
;function om(e){let{queues:t=[],unattended:n=0,follow_ups:r=0}=e.board.value??{}
,{waiting:i,answered:a,filing:o}=e.order.value
,s=e.lists.assigned.value.filter(({status:e,unread:t,mentioned:n})=>e!==`parked`||t||n)
;return{mine:i.length+a.length+o.length+s.length,team:t.filter(im).reduce((e,t)=>e+t.waiting,n),follow_up:r}}
function sm({desk:e}){let n=om(e)
,r=e.lists.unread.value.length>0||e.order.value.waiting.length>0
,i=t.value||!!e.board.value?.unattended||y()
;return g(`nav`,{class:`inbox-views`,"aria-label":Q(`views`),children:[gp.filter(e=>e!==`open`||i).map(e=>{let t=rm[e]
;return g(`a`,{...ra(em(e)),"aria-current":e===$.value?`true`:void 0,children:[g(t,{}),g(`span`,{class:`cut`,children:Q(`view.${e}`)}),!!n[e]&&g(`span`,{class:e===`mine`&&r?`count`:`number`,children:n[e]})]},e)}),g(pp,{})]})}
function cm(e,t=``){let n=(e?.agents??[]).filter(({agent:e,disabled:n})=>e!==t&&!n)
,r=(e?.queues??[]).map(({queue:e})=>mm(e,n))
;return n.sort((e,t)=>Number(um(e))-Number(um(t))),[...r.map(e=>({...e,status:`${e.hint} · ${e.status}`})),...n.map(fm)]}
var lm=({state:e,load:t,capacity:n})=>e===`ready`?t<n:e!==`not_ready`&&e!==`signed_out`
,um=({state:e})=>e===`signed_out`
;function dm(e,{unit:t,here:n},r){let i=[...n.values()].filter(({audience:e})=>e===`all`).map(({agent:e})=>e)
,a=(e?.agents??[]).filter(({agent:e,units:n,disabled:a})=>!a&&n.includes(t)&&![r,...i].includes(e))
,o=(e?.queues??[]).filter(e=>e.unit===t)
;return[...a.filter(e=>!um(e)).map(fm),...o.map(({queue:e})=>mm(e,a)),...a.filter(um).map(fm)]}
function fm(e){let{agent:t,nick:n,skills:r,queues:i}=e
;return{value:`agent ${t}`,label:_i(e),hint:[at(r),i.map(fa).join(`, `)].filter(Boolean).join(` · `),target:{agent:t},status:ht(e)||pm(e),disabled:um(e),warning:lm(e)?``:Y(`transfer.agentAway`,{name:I(n||t)})}}
function pm({state:e,load:t,capacity:n}){return e===`signed_out`?Y(`invite.signedOut`):e!==`ready`&&e!==`not_ready`?``:`${Y(e===`ready`?`own.ready`:`own.notReady`)} · ${Y(`invite.load`,{load:t,capacity:n})}`}
function mm(e,t){let n=te.value?dr.value?.[e]:void 0
,r=n??t.some(t=>t.queues.includes(e)&&lm(t))
,i=n??t.filter(({state:t,queues:n})=>t===`ready`&&n.includes(e)).length
;return{value:`queue ${e}`,label:fa(e),hint:Y(`transfer.queue`),target:{queue:e},status:Y(`invite.available`,{count:i}),disabled:!1,warning:r?``:Y(`transfer.queueAway`)}}
function hm(e){return e.code===`not_signed_in`?Y(`invite.notSignedIn`):e.code===`at_capacity`?Y(`invite.atCapacity`):H(e)}
function gm(e){let{isOwnStart:t,channel:n,last:r}=e.facts.value
,i=t&&n!==``
,{data:a}=si(async()=>i?ma(e.session):null,`${e.session} ${i}`,r?.seq)
;return t&&(!a.value||!!a.value.hides_history)}
var _m=5
;async function eh(e,t,n){let r=[]
,i=``
;for(let t=0
;t<_m&&(t===0||i);t+=1){let t=await O(`GET /v1/threads/{thread}`,{path:{thread:e},query:{through:n,cursor:i}})
;r.push(...t.records),i=t.cursor??``
}let a=r.findIndex(e=>e.session===t)
;return(a<0?r:r.slice(0,a)).reverse()}
function th({one:e,thread:t}){let n=gm(e)
,{data:r}=si(()=>eh(t,e.session,n?``:e.through),e.session+n)
;return r.value?.length?g(`nav`,{class:`thread row`,"aria-label":Y(`thread.title`),children:[g(`span`,{class:`small-text soft`,children:Y(`thread.title`)}),r.value.map(t=>g(F,{bare:!0,small:!0,"aria-current":e.past.value?.session===t.session?`true`:void 0,onClick:()=>e.past.value=t,children:[b(t.started),` `,ne(t.started)]},t.session))]}):null}
var nh={session:``,seq:0,nick:``,status:`active`,at:``,service:``,queue:null,channel:null,agent:null,workbin:null,tags:[],overdue:!1,readable:!0,unread:!1,mentioned:!1,undelivered:!1}
,rh=({status:e})=>e===`active`||e===`wrap_up`
;function ih({mentioned:e,inbox:t,agent:n,unread:r},i){return!!(e||(t?t.unread&&(n??i)===i:r))}
var ah=({status:e,at:t,inbox:n})=>e===`waiting`?t:n?.waiting_since??null
,oh=({at:e,inbox:t})=>t?.last_activity??e
;function sh({waiting:e,open:t}){let n=t.filter(({state:e,agent:t})=>e===`online`||t).map(e=>({...e,status:e.state===`online`?e.agent?`active`:`unassigned`:`wrap_up`}))
;return[...e.map(e=>({...e,status:`waiting`})),...n].map(e=>({...nh,...e,nick:e.nick??``,at:e.since,overdue:!!e.overdue}))}
function ch(e){let{session:t,service:n,queue:r,channel:i=null,tags:a=[],started:o}=e
,s=e.ended?e.state===`closed`?`closed`:`wrap_up`:e.parked?`parked`:`open`
,c=e.inbox?e.inbox.assignee:e.last_agent??e.agents.at(-1)??null
;return{...nh,session:t,service:n,queue:r,channel:i,tags:a,at:o,status:s,agent:c,nick:e.contact.name??``}}
var lh=[`state`,`queue`,`service`,`channel`,`agent`,`unit`,`tag`]
,uh=e=>Object.fromEntries(lh.flatMap(t=>e[t]?[[t,e[t]]]:[]))
,dh=e=>[...lh,`text`].some(t=>e[t])
;function fh(e,t){let{nick:n,subject:r,preview:i,queue:a,service:o,tags:s}=e
,c=e.agent??e.workbin?.match(/^agent:(.*)/)?.[1]
,l=t.state===`late`&&e.status===`waiting`&&tr(e.at).heat===`hot`
,u=t.state===`overdue`&&e.overdue
,d=l||u?t.state:e.status
,f={tag:s.find(e=>e===t.tag),state:d,queue:a,service:o,agent:c,channel:e.channel??`web`,unit:st(o)?.unit}
,p=[n,r,i?.text,a&&fa(a),c&&j(c),...s.map(C)]
,m=B(t.text??``).split(/\s+/)
;return lh.every(e=>!t[e]||t[e]===f[e])&&m.every(e=>B(p.join(` `)).includes(e))}
var ph=[`queued`,`live`,`mentions`,`waiting`,`bot`,`answered`,`snoozed`,`follow_up`]
;function mh(e,t){return t&&e.mentioned?`mentions`:e.status===`open`?ah(e)?`waiting`:e.inbox?.with_bot?`bot`:`answered`:e.status===`parked`?t&&e.unread?`waiting`:`snoozed`:e.status===`follow_up`?`follow_up`:e.status===`waiting`?`queued`:`live`}
function hh(e,t){let n=e=>Date.parse(ah(e)??e.inbox?.last_activity??``)||0
,r=[...new Map(e.map(e=>[e.session,e])).values()].sort((e,t)=>n(e)-n(t))
;return ph.map(e=>[e,r.filter(n=>mh(n,t)===e)]).filter(([,e])=>e.length>0)}
var gh=3e5
;function _h({desk:e,session:t,name:n,channel:r,class:i,badges:a,wait:o,time:s,children:c}){let l=e.chosen.value===t
;return g(`li`,{class:`listed`,children:[g(`a`,{class:`line ${i} ${l?`here`:``}`,"aria-current":l?`true`:void 0,"data-session":t,...ra({open:t},()=>e.choose(t)),children:[g(es,{channel:r??void 0}),g(`span`,{class:`name`,children:[g(`b`,{class:`cut`,dir:`auto`,children:n}),a]}),o?g(eg,{...o}):g(`span`,{class:`time`,children:s}),c]}),g(`label`,{class:`select`,children:g(`input`,{type:`checkbox`,"aria-label":Q(`select`,{name:n}),checked:e.bulk.selected.value.includes(t),onChange:({currentTarget:n})=>e.bulk.select([t],n.checked)})})]})}
function eg({since:e,due:t,isOverdue:n}){let r=Date.parse(e)
,i=n?1:(tn.value-r)/(t?Date.parse(t)-r:gh)
,a=i>=1?`hot`:i>=2/3?`warm`:``
;return g(z,{children:[g(`span`,{class:`time wait ${a}`,children:sn(ri(e))}),g(`span`,{class:`tide ${a}`,style:{"--t":i.toFixed(2)}})]})}
var tg=({agent:e,workbin:t})=>e?ca(e):t?k(t):``
;function ng({session:e,readable:n,status:r,preview:i}){let a=W(null)
,o=n&&!i&&(r!==`follow_up`||t.value||y())
;return K(()=>{let t=o
;return ts(e,()=>t).then(e=>{t&&(a.value=e),t&&e?.isSample&&(lo.value=!0)
}),()=>{t=!1
}},[e,o,r===`unassigned`,ha.value]),a.value}
function rg({desk:e,entry:t,found:n}){let{session:i,status:a,queue:o,channel:s,preview:c,overdue:l}=t
,u=ng(t)
,d=t.subject||u?.subject
,f=ah(t)
,p=ih(t,e.agent)
,m=e.chosen.value!==i&&e.store.get(`session.${i}.draft.all`)
,h=[o?fa(o):T(t.service),...t.tags.map(C)]
,_=n?.result||t.inbox?.with_bot&&Q(`withBot`)||(n||a===`wrap_up`)&&Q(`status.${a}`)
;return g(_h,{desk:e,session:i,name:r(sr(t.nick)||sr(u?.nick)||n?.alias,i),channel:s,class:`${p?`unread`:``} ${n?`hit`:``}`,wait:f?{since:f,due:t.inbox?.reply_by,isOverdue:l}:null,time:g(`time`,{dateTime:oh(t),children:n?.time??lr(oh(t))}),badges:g(z,{children:[t.mentioned?g(`span`,{class:`count mention`,children:Q(`mentioned`)}):p&&g(`span`,{class:`dot on`,children:g(`span`,{class:`unseen`,children:Q(`unread`)})}),t.undelivered&&g(`span`,{class:`overdue`,children:Y(`followUp.undelivered`)}),t.action_unknown&&g(`span`,{class:`overdue`,children:Y(`followUp.action`)}),l&&g(`span`,{class:`overdue`,children:Y(`line.overdue`)})]}),children:[d&&g(`span`,{class:`last subject cut`,dir:`auto`,children:d}),n?.snippets||t.readable&&g(`span`,{class:`last opening cut`,dir:`auto`,children:[m?g(`b`,{class:`draft`,children:[Y(`line.draft`),` `]}):c?.from_customer===!1&&g(mr,{size:`small`}),m||c?.from_customer===!1?ls(m||(c?.text??``)):(c??u)?.text]}),g(`span`,{class:`details`,children:[g(ho,{channel:s??void 0,bare:!0}),g(`span`,{class:`cut grow`,children:h.filter(Boolean).join(` · `)}),g(`span`,{class:`cut end`,children:[_,($.value!==`mine`||t.agent!==e.agent)&&tg(t)].filter(Boolean).join(` · `)})]})]})}
var ig=`finish`
,ag=`finish-menu`
;function og({one:e}){return g(`span`,{class:`own complete`,children:[g(F,{small:!0,icon:x,"aria-label":Y(`finish.go`),disabled:e.isPending(`conclude`),onClick:sg,children:g(`span`,{class:`word`,children:Y(`finish.go`)})}),g(v,{id:ag,label:Y(`finish.long`),icon:ee,form:!0,children:g(cg,{one:e})})]})}
var sg=()=>document.querySelector(`#${ig}`)?.requestSubmit()
;function cg({one:e}){let{service:t,disposition:n,phase:r}=e.facts.value
,i=W(``)
,a=function(e){return(A.value?.services.find(t=>t.service===e)?.dispositions??[]).map(e=>({value:e,label:c(e)}))}(t)
,s=e.draft(`result`)
,u=e.draft(`finish`)
,d=e.isPending(`conclude`)
,f=t=>{let n=String(new FormData(t).get(`disposition`)??``).trim()
,r=p(a,n)
;if(t.closest(`[popover]`)?.togglePopover(!!n&&a.length>0&&!r),n&&a.length&&!r){let e=a.map(({label:e})=>I(e)).slice(0,8)
;i.value=Y(`finish.unknown`,{name:I(n),names:e.join(`, `)});
return}let o=r?.value??n
,s=String(new FormData(t).get(`note`)??``).trim()
;e.complete({...o?{disposition:o}:{},...s?{note:s}:{}})
}
;return g(`form`,{id:ig,class:`conclude`,onSubmit:e=>{e.preventDefault(),f(e.currentTarget)
},children:[g(nt,{name:`disposition`,label:Y(`finish.result`),choices:a,text:s.value,hint:n&&c(n),onText:e=>{s.value=e,i.value=``
},trouble:i.value}),g(_,{label:Y(`finish.note`),name:`note`,lines:2,value:u.value,onInput:({currentTarget:e})=>u.value=e.value}),e.hasModel&&g(uf,{session:e.session,note:u,isAutomatic:r===`wrap-up`}),g(F,{type:`submit`,primary:!0,icon:x,disabled:d,children:[d?l(`talk.sending`):Y(`finish.go`),` `,g(`kbd`,{children:X(`finish`)})]}),st(t)?.inbox&&g(`div`,{class:`row`,children:[g(F,{bare:!0,small:!0,disabled:d,popovertarget:`finish-menu`,onClick:()=>e.complete({dismiss:!0}),children:Y(`finish.noReply`)}),g(F,{bare:!0,small:!0,icon:o,disabled:d,popovertarget:`finish-menu`,onClick:()=>e.complete({spam:!0}),children:Y(`finish.spam`)})]})]})}
function lg({desk:e,one:t}){let{phase:n,isClosed:r,audience:i,invitedAs:a,service:o,completing:s,inbox:c}=t.facts.value
;return n===`taking`?g(`p`,{class:`done`,children:Y(`done.taking`,{name:I(t.name)})}):n===`wrap-up`&&i===`all`&&!a?g(`div`,{class:`done wrap-up`,children:[g(pg,{one:t}),g(`p`,{children:Y(`done.file`)}),g(cg,{one:t})]}):s?g(hg,{desk:e,one:t,text:Q(s.outcome===`spam`?`done.spam`:`done.closed`),children:g(F,{disabled:e.pulling.value.has(t.session),onClick:()=>void e.pull(t.session,c?.assignee),children:Q(`undo`)})},`completing`):r?g(z,{children:[g(ap,{desk:e,one:t}),g(fg,{desk:e,one:t})]}):o?g(z,{children:[g(pg,{one:t}),g(mg,{desk:e,one:t})]}):null}
function ug({model:e}){let t=e.events.value.findLast(({type:e})=>e===`delivery_recorded`)
;return t?.type===`delivery_recorded`&&t.outcome===`retrying`}
var dg=e=>!e.written(`all`).isEmpty&&!e.isSending.value
;function fg({desk:e,one:t}){let n={session:t.session}
,{disposition:r,phase:i,mergedInto:a}=t.facts.value
,{error:o,run:s}=_n()
,l=W(null)
,u=se(()=>e.board.value?.follow_ups).value
,d=G(!1)
;d.current||=dg(t);
let f=i===`reading`||$.value===`follow_up`||d.current
,{data:p,problem:m}=si(async()=>f?O(`GET /v1/follow-ups/{session}`,{path:n}):null,`${f}`,`${u} ${t.model.events.value.length}`)
;if(p.value&&p.value.entry.reason!==`action`)return g(ip,{desk:e,one:t,title:Y(`followUp.${ug(t)?`delayed`:p.value.entry.reason}`),reach:m.value?void 0:p.value.reach,problem:m.value?.details,onClose:()=>e.choose(null)});if(a)return g(hg,{desk:e,one:t,text:Q(`done.merged`),children:!e.only&&g(F,{onClick:()=>e.choose(a),children:Q(`merge.open`)})});if(l.value)return g(ip,{desk:e,one:t,reach:l.value,isReopening:!0,onClose:()=>l.value=null});let h=async()=>l.value=await O(`GET /v1/records/{session}/reach`,{path:n})
;return g(z,{children:[g(pg,{one:t}),g(hg,{desk:e,one:t,text:r?Y(`done.as`,{result:I(c(r))}):Y(`done.done`),children:[!e.only&&!oc(t.model.events.value)&&g(F,{onClick:()=>void s(h),children:Q(`reopen`)}),g(na,{text:o.value})]})]})}
function pg({one:e}){if(!dg(e))return null;let t=e.written(`all`)
,n=()=>{t.clear(),gn()
}
;return g(`div`,{class:`done row unsent`,role:`status`,children:[g(`div`,{class:`grow`,children:[g(`b`,{children:Y(`done.unsent`)}),g(ds,{text:[t.text.value,...t.files.map(({name:e})=>e)].join(`
`),markdown:!0})]}),g(F,{onClick:n,children:l(`talk.throwAway`)})]})}
function mg({desk:e,one:n}){let{session:r}=n
,{parked:i,assigned:a,queue:o,phase:s}=n.facts.value
,c=si(()=>O(`GET /v1/inbox/{session}`,{path:{session:r}}),r,`${i?.seq} ${a} ${o}`).data.value
,l=c&&[Q(`status.${c.status}`),tg(c)].filter(Boolean).join(` · `)
,u=!!i||c?.status===`parked`
,d=t.value&&!e.only&&(s===`reading`||$.value!==`mine`)
,f=u||d||c?.status===`waiting`&&im(c)
,p=mn(`inbox`,`watch`,e.isServing)
;return g(hg,{desk:e,one:n,text:i?Y(`done.parked`,{due:lr(i.due)}):l??``,children:[d&&g(z,{children:[g(F,{bare:!0,title:Y(`done.whyLong`),onClick:()=>n.dialog.value=`routing`,children:Y(`done.why`)}),g(`a`,{class:`button`,...p,href:`${p.href}?monitor=${r}`,children:Y(`done.coach`)})]}),f&&g(F,{primary:s===`reading`,disabled:e.pulling.value.has(r),onClick:()=>void e.pull(r,a),children:u?Y(`workbin.resume`):Q(a?`takeOver`:`take`)})]})}
function hg({desk:e,one:t,text:n,children:r}){let i=G(null)
,a=t.facts.value.phase===`done`
;return K(()=>{a&&document.activeElement===document.body&&i.current?.querySelector(`button`)?.focus()
},[]),g(`div`,{ref:i,class:`done row`,children:[g(`span`,{class:`grow`,children:n}),a&&g(gg,{desk:e,one:t,primary:!0}),a&&g(F,{onClick:()=>e.close(t.session),children:Y(`done.close`)}),r]})}
function gg({desk:e,one:t,primary:n=!1}){let i=e.conversations.value.get(e.order.value.waiting[0]??``)
,a=e.lists.listed.value.filter(({session:e,status:n})=>e!==t.session&&n===`open`)
,o=a.find(({session:t})=>t===e.lists.near(1))??a[0]
,s=i??(o&&{session:o.session,name:r(o.nick,o.session)})
;return!s||e.only?null:g(F,{primary:n,small:!n,class:`next`,onClick:()=>e.choose(s.session),children:g(`span`,{class:`cut`,children:Y(`done.next`,{name:I(s.name)})})})}
var _g=(e,t)=>{switch(e.type){case`queued`:case`offered`:case`away`:case`back`:case`stopped`:return null;case`identified`:return t.events.peek().find(({type:e})=>e===`identified`)?.seq===e.seq?null:ic(e,t);case`joined`:return e.party.role===`customer`?null:ic(e,t);case`concluded`:return e.agent===pn.value?.agent?null:ic(e,t);case`disposition`:return ic({...e,code:c(e.code)},t);default:return ic(e,t)}}
,e_=36e5
,t_=8
,n_=720*e_
;function r_(e){let t=new Date(e+2*e_-1).setMinutes(0,0,0)
,n=t=>{let n=new Date(e)
;return n.setDate(n.getDate()+t),n.setHours(t_,0,0,0)}
,r=(8-new Date(e).getDay())%7
;return[t,n(1),n(r>1?r:r+7)]}
var i_=e=>new Date(e-new Date(e).getTimezoneOffset()*6e4).toISOString().slice(0,16)
;function a_({one:e}){return g(v,{label:Y(`park.go`),icon:et,worded:!0,children:[g(`p`,{class:`small-text soft`,children:Y(`park.hint`)}),r_(tn.value).map((t,n)=>g(F,{bare:!0,disabled:e.isPending(`park`),"aria-label":Y(`park.until`,{due:lr(t,tn.value)}),onClick:()=>e.park({due:new Date(t).toISOString()}),children:lr(t,tn.value)},n)),g(F,{bare:!0,icon:de,onClick:()=>e.dialog.value=`park`,children:Y(`park.options`)})]})}
var o_=e=>A.value?.agents.filter(({units:t,disabled:n})=>t.includes(e)&&!n)??[]
;function s_({agent:e,nick:t},n){let r=n.some(n=>n.agent!==e&&[n.agent,n.nick].map(B).includes(B(t)))
;return t&&!r?t:e}
var c_=e=>e.split(/(?:^|[\s(,;])@(?=\S)/).slice(1)
;function l_(e,t){let n=c_(e).map(B).flatMap(e=>{let n=t=>t!==``&&e.startsWith(B(t))&&!/^[-_.@]?[\p{L}\p{N}]/u.test(e.slice(B(t).length))
;return t.filter(({agent:e,nick:t})=>n(e)||n(t)).flatMap(e=>[e.agent,s_(e,t)].filter(n).map(({length:t})=>({agent:e.agent,length:t}))).sort((e,t)=>t.length-e.length)[0]?.agent??[]})
;return[...new Set(n)]}
var u_={mentions:20,words:5}
,d_=(e,t)=>c_(e).slice(0,u_.mentions).flatMap(e=>{let n=e.match(/[\p{L}\p{M}\p{N}]+/gu)?.slice(0,u_.words)??[]
,r=n.map((e,t)=>n.slice(0,t+1).join(` `))
;return r.filter((e,n)=>r.slice(0,n).every(t))})
,f_=e=>/(?:^|[\s(,;])@(\S*|\S+(?: [^\s@]*){1,4})$/.exec(e)?.[1]
;function p_(e,t){if(!e.includes(` `))return t;let n=B(e)
;return e.endsWith(` `)&&t.some(({agent:e,nick:t})=>e===n||B(t)===n)?[]:t.filter(({nick:t})=>` ${B(t)}`.includes(` ${n}${e.endsWith(` `)?` `:``}`))}
var m_=`agent `
,h_=`queue `
,g_=`step `
,__=e=>(st(e)?.steps??[]).map(({step:e,title:t})=>({value:g_+e,label:t,group:Y(`transfer.step`)}))
,e1=`transfer`
;function t1({one:e}){let t=W(``)
,n=W(``)
,r=e.draft(`transfer`)
,i=W(!0)
,a=W(!1)
,o=nn(t.value,a.value)
,s=cm(A.value,pn.value?.agent)
,c=e=>s.filter(({value:t})=>t.startsWith(e))
,l=[...c(h_),...__(e.facts.value.service),...c(m_)]
,u=l.some(({value:e})=>e.startsWith(g_))
,d=a=>{let o=new FormData(a)
,s=String(o.get(`target`)??``).trim()
,c=p(l,s)??l.find(({value:e})=>e.slice(6).toLowerCase()===s.toLowerCase())
;if(!c){let e=l.map(({label:e})=>I(e)).slice(0,8)
;n.value=Y(`transfer.unknown`,{name:I(s),names:e.join(`, `)});
return}let u=function(e,t){return e.startsWith(g_)?{step:e.slice(5),return:t}:e.startsWith(m_)?{agent:e.slice(6)}:{queue:e.slice(6)}}(c.value,i.value)
;e.forget(`transfer`),r.value.trim()&&e.model.thread.post({op:`note`,text:r.value.trim()}),e.model.thread.post({op:`transfer`,...u}),r.value=``,t.value=``,n.value=``,a.closest(`[popover]`)?.hidePopover()
}
;return g(v,{id:e1,label:Y(`transfer.go`),icon:ea,worded:!0,form:!0,onToggle:e=>{a.value=e,e||([t.value,n.value]=[``,``])
},children:g(`form`,{class:`transfer`,onSubmit:e=>{e.preventDefault(),d(e.currentTarget)
},children:[g(nt,{name:`target`,label:Y(u?`transfer.toOrStep`:`transfer.to`),empty:o,choices:l,text:t.value,onText:e=>{t.value=e,n.value=``
},trouble:n.value}),g(`p`,{class:`availability`,role:`status`,children:p(s,t.value)?.warning}),p(l,t.value)?.value.startsWith(g_)&&g(`label`,{class:`row`,children:[g(`input`,{type:`checkbox`,checked:i.value,onChange:({currentTarget:e})=>i.value=e.checked}),Y(`transfer.return`)]}),g(_,{label:Y(`transfer.note`),name:`word`,lines:2,value:r.value,onInput:({currentTarget:e})=>r.value=e.value}),e.hasModel&&a.value&&g(uf,{session:e.session,note:r,isAutomatic:!0,isTemporary:!0}),g(F,{type:`submit`,primary:!0,children:Y(`transfer.go`)})]})})}
var n1=30
;function r1({inbox:e,unit:t,service:n},r){let i=e?.assignee
,a=(e,t,n,r)=>({value:e,label:t,status:n,request:r})
,o=o_(t).filter(({agent:e})=>e!==r&&e!==i)
,s=A.value?.queues.filter(e=>e.unit===t)??[]
;return[...i===r?[]:[a(r,Y(`assign.me`),``,{op:`pull`,...i&&{from:i}})],...o.map(e=>a(e.agent,_i(e),ht(e)||(e.state===`signed_out`?Y(`invite.signedOut`):``),{op:`transfer`,agent:e.agent})),...s.map(({queue:e})=>a(e,fa(e),Y(`assign.queue`),{op:`transfer`,queue:e})),...(st(n)?.steps??[]).map(({step:e,title:t})=>a(e,t,Y(`transfer.step`),{op:`transfer`,step:e}))]}
function i1({one:e,me:t}){let n=W(``)
,r=W(!1)
,i=nn(n.value,r.value,e.facts.value.unit)
,a=e.facts.value.inbox?.assignee
,o=r1(e.facts.value,t)
,s=h(o,n.value).slice(0,n1)
;return g(v,{id:e1,class:`assign`,label:Y(`assign.title`),text:a?j(a):Y(`assign.go`),icon:en,worded:!0,onToggle:e=>{r.value=e,e||(n.value=``)
},children:[g(`input`,{class:`field`,"aria-label":Y(`assign.find`),placeholder:Y(`assign.find`),value:n.value,onInput:({currentTarget:e})=>n.value=e.value,onKeyDown:t=>{let[n]=h(o,t.currentTarget.value)
;t.key===`Enter`&&!t.isComposing&&n&&(t.preventDefault(),D(e1),e.request(n.request))
}}),s.map(({label:t,status:n,request:r})=>g(F,{bare:!0,onClick:()=>e.request(r),children:[g(`bdi`,{class:`cut`,children:t}),` `,g(`span`,{class:`soft small-text`,children:n})]},JSON.stringify(r))),s.length===0&&g(`p`,{class:`soft`,children:i})]})}
function a1({one:e,isServing:t}){return g(v,{label:Y(`more.title`),icon:ui,children:[t&&g(F,{bare:!0,onClick:()=>e.close(),children:Y(`more.close`)}),g(F,{bare:!0,onClick:()=>e.leave(),children:Y(t?`more.leave`:`more.leaveCoaching`)})]})}
function o1({desk:e}){let t=e.order.value.waiting.length
;return e.only?null:g(F,{bare:!0,small:!0,class:`back`,"aria-label":Y(`sheet.back`,{count:t}),onClick:()=>e.choose(null,!1),children:[g(mi,{class:`back-arrow`}),t||``]})}
function s1({desk:e,one:n,onPerson:r}){let{phase:i,invitedAs:a,inbox:s,isClosed:c,data:l}=n.facts.value
,u=ml(n.facts.value)
,{value:d}=n.model.events
,f=dn(()=>l[`customer.subject`]||fo(d).text,[d])
,p=rs(n.model).value.isEmail&&!!l[`customer.subject`]
,h=d[0]?.type===`created`&&!!d[0].forwarded_from
,_={name:``,identifiers:[],channel:ao(d),forward:{model:n.model,subject:l[`customer.subject`]??``,through:n.through}}
,v=G(null)
;return K(()=>{_p()&&!e.only&&!document.activeElement?.offsetParent&&v.current?.focus()
},[n]),g(`header`,{children:[g(o1,{desk:e}),g(`div`,{class:`grow`,children:[g(`h2`,{class:`cut`,dir:`auto`,tabIndex:-1,ref:v,children:n.name}),!p&&g(`p`,{class:`topic cut`,dir:`auto`,title:f,children:f})]}),p&&g(`p`,{class:`topic subject`,dir:`auto`,title:f,children:f}),g(`div`,{class:`actions`,children:[u&&!s&&g(F,{bare:!0,small:!0,icon:m,iconLabel:Y(`invite.go`),title:Y(`invite.long`),onClick:()=>n.dialog.value=`invite`}),u&&to(A.value?.channels,_).length>0&&g(F,{bare:!0,small:!0,icon:fi,iconLabel:J(`email.forward`),onClick:()=>e.newMessage.value=_}),u&&s&&!h&&cr(_.channel)?.kind===`email`&&g(F,{bare:!0,small:!0,icon:ei,iconLabel:Q(`merge`),title:Q(`merge.title`),onClick:()=>n.dialog.value=`merge`}),u&&s&&g(i1,{one:n,me:e.agent}),!s&&(u||i===`reading`&&!c&&t.value)&&g(t1,{one:n}),n.canPark&&g(a_,{one:n}),u&&s&&g(F,{bare:!0,small:!0,icon:o,"aria-label":Y(`finish.spam`),onClick:()=>n.complete({spam:!0}),children:Q(`spam`)}),u&&g(og,{one:n}),i===`open`&&a&&g(F,{small:!0,onClick:()=>n.leave(),children:Y(`colleague.leave.${a}`)}),i===`open`&&!a&&!s&&g(a1,{one:n,isServing:u})]}),g(F,{small:!0,class:`fold`,icon:ct,iconLabel:Y(`person.title`),onClick:r})]})}
function c1({one:e,past:t}){return g(z,{children:[g(`p`,{class:`notice quiet`,children:[g(`span`,{class:`grow`,children:Y(`past.title`,{service:T(t.service),day:a(t.started)})}),g(F,{small:!0,onClick:()=>e.past.value=null,children:Y(`past.back`)})]}),g(l1,{session:t.session,through:e.through},t.session)]})}
function l1({session:e,through:t}){let n=W(null)
,r=W(``)
;return K(()=>(rc(e,t).then(e=>n.value=e,e=>r.value=e instanceof ta?H(e.details):String(e)),()=>n.peek()?.dispose()),[e]),n.value?g(co,{model:n.value,describe:_g,through:t}):g(`p`,{class:`roll waits`,role:`status`,children:r.value||Y(`past.loads`)})}
var u1=5
,d1=8e3
;function f1(e,t){let n=W(``)
,r=t.length>0?document.querySelector(`#write`):null
,i=r?.value===e.value?r.selectionStart:e.value.length
,a=n.value===e.value?void 0:f_(e.value.slice(0,i))
,o=a===void 0?[]:h(p_(a,t).map(e=>({...e,value:e.agent,label:e.nick||e.agent})),a).slice(0,u1)
,s=n=>{r&&n&&(r.setRangeText(`${s_(n,t)} `,i-(a?.length??0),i,`end`),e.value=r.value,c.moveTo(0))
}
,c=fe({id:`mentions`,count:o.length,picks:({key:e})=>e===`Enter`||e===`Tab`,onPick:e=>s(o[e]),onDismiss:()=>n.value=e.value})
;return{onKey:e=>o.length>0&&!e.isComposing&&!e.altKey&&c.onKey(e),suggestions:o.length>0&&g(`div`,{id:`mentions`,class:`menu choices`,role:`listbox`,"aria-label":Y(`mention.title`),children:o.map((e,t)=>g(`div`,{...c.option(t),children:[g(`bdi`,{children:e.label}),` `,g(`span`,{class:`soft small-text`,children:e.agent})]},e.agent))}),list:c.activeId?{id:`mentions`,row:c.activeId}:void 0}}
function p1({one:{model:e},me:t}){let n=e instanceof oe?Object.entries(e.composing.value):[]
,r=new Set([...n.filter(([,e])=>tn.value-e<d1).map(([e])=>e),...[...e.typists.value.keys()].flatMap(t=>e.party(t)?.agent??[])])
;r.delete(t);
let i=[...r].map(e=>I(j(e))).join(`, `)
;return g(`div`,{"aria-live":`polite`,children:i&&g(`p`,{class:`notice replying`,children:Y(`sheet.replying`,{names:i,count:r.size})})})}
var m1=e=>JSON.parse(e)
;function h1({name:e}){return g(`p`,{class:`row grow`,children:[g(ae,{}),g(`span`,{class:`cut`,dir:`auto`,children:e})]})}
function g1({file:e}){return e.value?g(`div`,{class:`row attached`,children:[g(h1,{name:m1(e.value)[1]}),g(F,{bare:!0,small:!0,iconLabel:Y(`responses.noFile`),icon:q,onClick:()=>e.value=``})]}):null}
var _1=36e5
,e0=({kind:e})=>e===`snooze`||e===`complete`
,t0=(e,t)=>pc(t,e.facts.value.unit)||t.kind===`snooze`&&!e.canPark
,n0=e=>e?{due:new Date(_r.now()+Number(e)*_1-6e4).toISOString()}:{}
;function r0(e){let t={}
;for(let{kind:n,value:r}
of e)n===`add`||n===`remove`?t[`${n}_tags`]=[...t[`${n}_tags`]??[],r]:t[n]=n===`queue`||n===`agent`?r:n0(r);
return t}
function i0(e,{kind:t,value:n},r=e.lastShown,i=!1){t===`add`||t===`remove`?e.request({op:`tags`,[t]:[n]}):t===`queue`||t===`agent`?e.request({op:`transfer`,[t]:n}):e.isPending(t===`snooze`?`park`:`conclude`)||(t===`snooze`?e.park({after:r,...n0(n)}):e.complete({after:r,with_reply:i}))
}
function a0(e,t){let{tags:n,queue:r,inbox:i}=e.facts.value
,a={kind:`agent`,value:i?.assignee??e.agent}
;return t.flatMap(({kind:e,value:t})=>e===(n.includes(t)?`remove`:`add`)?[{kind:e===`add`?`remove`:`add`,value:t}]:e===`queue`&&i?[{kind:e,value:r},a]:e===`agent`&&i?[a]:[])}
var o0=e=>JSON.parse(e.draft(`uploads`).value||`[]`)
,s0=(e,t)=>e.draft(`uploads`).value=t.length?JSON.stringify(t):``
;async function c0({size:e,name:t,...n}){let r=n.response?new File([],t):await ln({id:n.id,name:t,size:e})
,i=!r&&{error:{code:`file_gone`,status:410}}
;return{...n,kept:n.id,file:r??new File([],t),sent:0,...i}}
async function l0(e,t){let{files:n}=e.model
;if(!n||!t.length)return;n.enqueue(await Promise.all(t.map(c0)));
let r=t.map(({id:e})=>e)
,i=n.uploads.subscribe(t=>{let n=r.filter(e=>!t.some(({kept:t})=>t===e))
;n.length&&(r=r.filter(e=>!n.includes(e)),s0(e,o0(e).filter(({id:e})=>!n.includes(e))),gn(),r.length||i())
})
}
var u0=e=>l0(e,o0(e))
,d0={choices:5,letters:24}
;function f0(e,t){if(e)return JSON.parse(e);let n=t.split(`
`).map(e=>e.trim()).filter(Boolean)
;if(n.length)return{type:n.length<=d0.choices&&n.every(e=>e.length<=d0.letters)?`quick_replies`:`list`,items:n.map((e,t)=>({id:String(t+1),title:e}))}}
function p0(e,t){return!t||![`quick_replies`,`list`].includes(t.type)||ps(e,t)!==e?e:`${e}
${lc(t.items.map(({title:e=``})=>e))}`}
var m0=/!\[([^\]\n]*)\]\(file:(\d+)\)/g
,h0=1/3
,g0=e=>e.replace(/[^\p{L}\p{N}]/gu,``)
;function _0({text:e,isDeleted:t},n){let[r,i]=[g0(e),g0(n)]
;return(r.match(/.{1,5}/gu)?.filter(e=>i.includes(e))??[]).join(``).length>=r.length*(t?1:h0)}
var ev=(e=[],t=[])=>[...new Map([...e,...t].map(e=>[e.toLowerCase(),e])).values()]
,tv=(e,t)=>e.replace(m0,(e,n,r)=>t(Number(r))?`![${n}](file:${t(Number(r))})`:``)
,nv=class{constructor(e,t,n=`all`){let r=n=>oi(e,`${t}.${n}`)
;this.scope=t,this.text=r(n),this.listed=r(`files.${n}`),this.file=r(`file`),this.content=r(`content`),this.chosen=r(`email`),this.attempt=r(`attempt`),this.choices=r(`choices`),this.quote=r(`quote`),this.armed=r(`steps`);
let i=[this.file,this.chosen,this.content,this.choices,this.quote,this.armed]
;this.all=[this.text,this.listed,...n===`all`?i:[]]
}
get files(){return on(this.listed.value)}
get options(){return JSON.parse(this.chosen.value||`{}`)}
get parts(){return this.all.map(({value:e})=>e)}
get isEmpty(){return!this.text.value.trim()&&!this.file.value&&this.files.length===this.deleted.length}
cc(e){return this.options.cc??this.options.firstCc??po(e[`staff.email_cc`]).filter(uo)}
copies(e){let{bcc:t,typedCc:n,typedBcc:r}=this.options
;return{cc:ev(this.cc(e),po(n)),bcc:ev(t,po(r))}}
get message(){let[e,t]=[f0(this.content.value,this.choices.value),Number(this.quote.value)]
;return{text:p0(this.text.value.trimEnd(),e),...e&&{content:e},...t>0&&{reply_to:t}}}
get macro(){return JSON.parse(this.armed.value||`{"steps":[],"text":""}`)}
get steps(){let{macro:e}=this
;return e.steps.length&&_0(e,this.text.value)?e.steps:[]}
setMacro(e){this.armed.value=e.steps.length?JSON.stringify(e):``
}
followText(){this.setMacro({...this.macro,isDeleted:!this.steps.length})
}
keyOf(e=null){let[t=``,n]=this.attempt.value.split(`
`)
;return n===this.submitted(e)?t:``}
submitted(e){return JSON.stringify([this.parts.slice(0,4),e])}
header(e=null){let t=this.keyOf(e)||P()
;return this.attempt.value=`${t}
${this.submitted(e)}`,{"Idempotency-Key":t}}
change(e){this.chosen.value=JSON.stringify({...this.options,...e}).replace(/^{}$/,``)
}
addFiles(e,t){let n=e.map(e=>({...hr(e),...t?.(e)&&{isInline:!0}}))
;return this.listed.value=hi([...this.files,...n]),n}
get deleted(){let e=[...this.text.value.matchAll(m0)].map(([,,e])=>Number(e)-1)
;return this.files.flatMap(({isInline:t},n)=>t&&!e.includes(n)?n:[])}
dropDeleted(){for(let e
 of this.deleted.reverse())this.removeFile(e)
}
removeFile(e){ft(()=>{this.listed.value=hi(this.files.filter((t,n)=>n!==e)),this.text.value=tv(this.text.value,t=>t===e+1?0:t>e?t-1:t)
}),gn()
}
takeFiles(){let{files:e}=this
;return this.listed.value=``,e}
clear(){ft(()=>{for(let e
 of this.all)e.value=``;
this.all.includes(this.chosen)&&(this.attempt.value=``)
})
}
append(e){ft(()=>{this.text.value=[this.text.value,e.text.value].filter(Boolean).join(`
`),this.listed.value=hi([...this.files,...e.files]),e.clear()
})
}
restore([e=``,t=``,n=``,r=``,...i]){let[a,o]=[on(t),this.options]
,s=JSON.parse(r||`{}`)
,c=e=>({[e]:[s[e],o[e]].filter(Boolean).join(`, `)||void 0})
;ft(()=>{this.text.value=[e,tv(this.text.value,e=>e+a.length)].filter(Boolean).join(`
`),this.listed.value=hi([...a,...this.files]),this.file.value||=n,this.change({...s,...o.cc&&r&&{cc:ev(s.cc??s.firstCc,o.cc)},...o.bcc&&{bcc:ev(s.bcc,o.bcc)},...c(`typedCc`),...c(`typedBcc`)});
for(let[e,t]
of this.all.slice(4).entries())t.value=i[e]||t.value
})
}
}
;function rv(e,t){let n=e.written(`all`)
,{parts:r,macro:i}=n
;return n.clear(),e.trouble.value=``,e.draft(`began`).value=``,{after:t,parts:r,undo:i.undo}}
function iv(e,t,n){let r=rv(e,t-1)
;n?av(e,r):gn()
}
function av(e,t){let n=e.draft(`sent`)
;n.value=JSON.stringify([...JSON.parse(n.value||`[]`),t]),lv(e)
}
function ov(e,{scope:t,parts:n,undo:r=[]}){(t?new nv(e.store,t):e.written(`all`)).restore(n);
for(let t
 of r)i0(e,t);
e.to.value===`staff`&&(e.trouble.value=J(`email.undone`));
let i=t&&e.desk.open?.(t.split(`.`)[1]??``,`visit`)
;i&&(i.trouble.value=J(`email.forwardUndone`),e.desk.chosen?.peek()===e.session&&e.desk.choose?.(i.session))
}
function sv(e){e.draft(`attempt`).value&&e.written(`all`).keyOf()&&(e.trouble.value=J(`unconfirmed`)),u0(e);
for(let t
 of[e.model.events,e.isSending])t.subscribe(()=>lv(e));
M(()=>cv(e))
}
function cv(e){let t=e.written(`ahead`)
;if(!t.parts.some(Boolean)||e.isSending.value)return;let n=e.written(`all`)
;n.keyOf()||n.append(t)
}
function lv(e){let{model:t}=e
,n=e.draft(`attempt`).value&&!e.isSending.value&&e.written(`all`).keyOf()
,r=n&&t.events.value.find(({id:e})=>e===n)
;r&&iv(e,r.seq,`envelope`in r);
let i=e.draft(`sent`)
;if(!i.value)return;let{deliveries:a}=rs(t).value
,o=t.events.value.filter(({seq:n,by:r,by_staff:i})=>a.has(n)&&(i===e.agent||t.isMine(r)))
,s=[]
,c=JSON.parse(i.value).filter(n=>{let[r,...i]=o.filter(({seq:e})=>e>n.after)
,{status:c=`sending`,reason:l}=a.get(r?.seq??0)??{}
;if(c!==`skipped`||l!==`cancelled`)return[`sending`,`retrying`].includes(c)&&!e.facts.value.isClosed;s.push(n);
let[,u=``,d]=n.parts
,f=r&&`envelope`in r?[]:i.slice(0,on(u).length+ +!!d)
;for(let{seq:e}
of f)a.get(e)?.status===`sending`&&t.thread.post({op:`retract`,seq:e});
return!1})
,l=i.value
;i.value=c.length?JSON.stringify(c):``;
for(let t
 of s)ov(e,t);
i.value!==l&&gn()
}
function uv(e,t,n){for(let r
 of[`all`,`staff`]){let[i,a]=[new nv(e.store,`session.${t}.draft`,r),e.written(r)]
;if(!i.parts.some(Boolean))continue;let o=ev(a.cc(n),i.cc({}))
;i.quote.value=``,a.restore(i.parts),r===`all`&&a.change({cc:o}),i.clear()
}}
function dv(e,t){let n=`session.${t}.draft`
,r=t=>e.store.get(`${n}.${t}`)
;if(!(r(`all`)||r(`files.all`))||r(`attempt`))return;let i=new nv(e.store,n)
;i.quote.value=``,e.written(`all`).restore(i.parts),i.clear()
}
var fv=2
,pv=12e4
,mv=[409,413,415,422]
,hv=1e3
,gv=n({})
;async function _v(e){let t=await O(`GET /v1/channels/{name}/email`,{path:{name:e}})
;return gv.value={...gv.value,[e]:t},t}
var ey=async e=>!!e&&!!(e in gv.value?gv.value[e]:await _v(e))?.whole
,ty=(e,t)=>e.facts.peek().inbox?{unless_answered:!0,after:t}:void 0
;function ny(e,t={}){e.dropDeleted();
let[n,{quote:r,signature:i}]=[e.text.value.trim(),e.options]
;if(n.split(/[*_`[]/).length>hv&&/\*|\\|\]\(/.test(n))throw J(`email.tooMuch`);return{text:n,quote:r??!0,signature:i??!0,...e.copies(t)}}
async function ry(e,t,n,r,i=`email`){let a=n.file.value?m1(n.file.value)[0]:void 0
,o=new FormData
;o.append(i,JSON.stringify({response:a,...r}));
for(let e
 of n.files){let t=await ln(e)
;if(!t)throw Y(`write.lostFile`,{file:I(e.name)});o.append(`file`,t,e.name||`file`)
}let s={path:{session:t},header:n.header(),file:o,timeoutMs:pv,onProgress(){}}
,c=0
;return ua(()=>nr(e,{...s,token:pn.peek()?.token}),e=>{if(e.code===`no_file_store`||e.status===429)throw e;if(c++>=fv)throw J(`unconfirmed`)})}
function iy(e,{files:t}){let n=t[Number(e.field?.match(/^file\.(\d+)$/)?.[1])-1]
;return n?`${I(n.name)}: ${H({...e,field:`text`})}`:e.status===422&&/^b?cc$/.test(e.field??``)?J(`email.badCc`):H(e)}
async function ay(e,{after:t,channel:n},r){let[i,a]=[e.written(`all`),n?.kind===`email`]
;try{if(a&&!await ey(e.facts.value.channel))return null;let n={...a?ny(i,e.facts.value.data):i.message,after:t,...ty(e,t),...r0(r)}
,{seq:o}=await ry(`POST /v1/sessions/{session}/messages`,e.session,i,n,a?`email`:`message`)
;return iv(e,o,a&&!i.isEmpty),!0}catch(t){let{code:n,status:r=0}=t instanceof ta?t:{}
;return n===`level_too_low`?null:(e.trouble.value=un(t,e=>iy(e,i)),r===409&&(e.draft(`began`).value=``),mv.includes(r)&&n!==`message_id_reused`&&(e.draft(`attempt`).value=``),!1)}}
function oy({shown:e,lines:t,isOpen:n}){let r=f0(e.value,t.value)
;return!r&&!n.value?null:g(`div`,{class:`beside`,children:[e.value&&r?g(as,{content:r}):g(`textarea`,{name:`choices`,class:`field`,dir:`auto`,rows:3,"aria-label":Y(`choices.lines`),placeholder:Y(`choices.lines`),value:t.value,ref:e=>{e&&!t.peek()&&e.focus()
},onInput:({currentTarget:e})=>{t.value=e.value
}}),g(F,{bare:!0,small:!0,iconLabel:Y(`choices.drop`),icon:q,onClick:()=>{e.value=``,t.value=``,n.value=!1
}})]})}
function sy({one:e}){let t=e.written(`all`)
,{macro:n,steps:r}=t
;if(rr(()=>t.followText(),[t.text.value]),K(()=>void(n.steps.length&&ce()),[JSON.stringify(n.steps)]),r.length===0)return null;let i=i=>{t.setMacro({...n,steps:r.filter(e=>e!==i)}),e.trouble.value=``
}
;return g(`div`,{class:`tags macro`,role:`status`,children:[g(`span`,{class:`small-text soft`,children:uc(`macro.also`)}),r.map(t=>{let n=dc(t)
;return g(`span`,{class:`chip ${t0(e,t)?`impossible`:``}`,children:[g(`span`,{class:`cut`,children:t0(e,t)?uc(`macro.impossible`,{step:n}):n}),g(`button`,{type:`button`,"aria-label":uc(`macro.drop`,{step:n}),disabled:e.isSending.value,onClick:()=>i(t),children:g(q,{size:`small`})})]},n)})]})}
var cy=e=>e.match(/(?:^|\n)\/([^\n/]*)$/)?.[1]??null
,ly=(e,t)=>e.replace(/\/[^\n/]*$/,()=>t)
,uy=class{constructor(e,t=``){this.found=n(null),this.at=n(0),this.typed=null,this.answer=Promise.resolve(),this.session=e,this.channel=t
}
look(e){e!==this.typed&&(this.typed=e,this.at.value=0,e===null?this.found.value=null:this.answer=this.ask(e))
}
async take(){return await this.answer,this.found.value?.[this.at.value]}
async ask(e){let{responses:t}=await O(`GET /v1/responses`,{query:{session:this.session,channel:this.channel,q:e}}).catch(()=>({responses:[]}))
;e===this.typed&&(this.found.value=t)
}
}
,dy=`responses`
;function fy(e,t,{isOn:n,takesSteps:r,channel:i=``}){let{text:a,content:o,file:s}=t
,c=dn(()=>new uy(e,i),[e,i])
,l=n?cy(a.value):null
;K(()=>c.look(l),[c,l]);
let u=dn(()=>{let e=!1
,n=!1
,i=async()=>{e=!0,c.look(cy(a.peek()));
let i=await c.take()
;i&&ft(()=>{a.value=ly(a.peek(),i.text),o.value=i.content?JSON.stringify(i.content):``,i.file&&(s.value=JSON.stringify([i.name,i.file])),r&&i.effects&&t.setMacro({steps:fc(i.effects),text:i.text})
}),i&&n&&setTimeout(()=>document.getElementById(`write`)?.closest(`form`)?.requestSubmit()),e=!1,n=!1
}
;return(t,r)=>{r&&e?n=!0:i()
}},[c,a,o,s,n])
,d=c.found.value?.length??0
,f=fe({id:dy,count:d,at:c.at,picks:us,onPick:u,followsPointer:!0})
;return{finder:c,list:f,onKey:e=>n&&cy(a.peek())!==null&&c.found.peek()?.length!==0&&f.onKey(e)}}
var py=({effects:e})=>fc(e).map(dc).join(` · `)
;function my({found:e,list:t,customer:n,channel:r,hasSteps:i}){let a=e[t.active]
;return g(`div`,{class:`responses`,children:[g(`div`,{id:dy,role:`listbox`,"aria-label":Y(`responses.title`),class:`found`,children:[e.map((e,n)=>g(`div`,{class:`response`,...t.option(n),children:[g(`b`,{class:`cut`,dir:`auto`,children:e.shortcut??e.name}),g(`span`,{class:`cut soft`,dir:`auto`,children:e.text||i&&py(e)})]},e.name)),!e.length&&g(`p`,{class:`soft`,children:Y(`responses.none`)})]}),a&&g(hy,{one:i?a:{...a,effects:void 0},customer:n,channel:r})]})}
function hy({one:e,customer:t,channel:n}){let{text:r,content:i,file:a,effects:o}=e
,s=n?.capabilities&&eo(r,i,n.capabilities)
;return g(`div`,{class:`preview`,children:[r&&g(`p`,{class:`small-text soft`,children:Y(`responses.seen`,{name:t})}),r&&!s&&g(`div`,{class:`message mine last`,children:g(`div`,{class:`what`,children:[g(ds,{text:i?ps(r,i):r,markdown:!n||n.kind===`email`}),i&&g(as,{content:i}),a&&g(h1,{name:a})]})}),n&&g(_a,{channel:n,text:r,content:i,hasFile:!!a}),o&&g(`p`,{class:`small-text`,children:`${uc(`macro.also`)} ${py(e)}`}),g(`p`,{class:`small-text soft how`,children:[g(`kbd`,{children:`↑`}),` `,g(`kbd`,{children:`↓`}),` `,Y(`commands.choose`),` `,g(`kbd`,{children:`Enter`}),` `,Y(`responses.take`)]})]})}
function gy(e,t){let[n,r]=[e.draft(`began`),e.written(`all`)]
,{isEmpty:i}=r
;return rr(()=>{n.value=i?``:n.value||String(e.lastShown),t&&r.isEmpty===!!r.options.firstCc&&r.change({firstCc:r.isEmpty?void 0:r.cc(e.facts.value.data)})
}),()=>Math.min(Number(n.value)||1/0,e.lastShown)}
function _y({one:e,to:t,label:n,isOnly:r}){return g(`label`,{children:[g(`input`,{type:`radio`,name:`audience`,value:t,checked:r||e.to.value===t,onChange:()=>e.to.value=t}),t===`staff`&&g(li,{size:`small`}),g(`span`,{class:`cut`,children:n})]})}
function e2(e,t,n=[]){let r=n.find(t=>t0(e,t))
,[i]=t.files.flatMap((n,r)=>{let i=!t.deleted.includes(r)&&e.model.files?.check(n).error
;return i?`${I(n.name)}: ${H(i)}`:[]})
;return e.trouble.value=r?uc(`macro.blocked`,{step:dc(r)}):i??``,e.trouble.value!==``}
async function t2(e,t){if(e.isSending.peek())return;let n=e.written(`all`)
,{steps:r,macro:i}=n
;n.text.value.trimEnd()!==t.text&&(n.text.value=t.text),n.setMacro({steps:r,text:t.text,undo:n.keyOf()?i.undo:a0(e,r)});
let a=t.next?[...r.filter(e=>!e0(e)),{kind:t.next,value:``}]:r
;if(e2(e,n,r.length?a:[]))return;let o=!n.isEmpty
,s=o&&t.channel?.kind===`email`
,c=[t.text.trim()||n.content.value||n.choices.value,n.file.value,...n.files]
;if(!((s||c.filter(Boolean).length+(r.length&&a.length)>1)&&await n2(e,t,a)!==null)&&((s&&a.length?await n2(e,t,[]):null)??await r2(e,t,o))){for(let n
 of a)if(i0(e,n,t.after,o),!await a2(e,e.model.thread.outbox.at(-1)?.frame.id??``))return}}
async function n2(e,t,n){let r=e.written(`all`)
;e.isSending.value=!0;
try{if(r.steps.length&&await ce().then(()=>e2(e,r,n)))return!1;let i=await ay(e,t,n)
;if(i!==null||!t.channel?.cc)return i;let a={[io]:r.copies(e.facts.value.data).cc.join(`, `)}
;return await a2(e,e.model.thread.post({op:`data`,set:a}))&&null}finally{e.isSending.value=!1
}}
async function r2(e,{channel:t,after:n},r){let[i,a]=[e.written(`all`),ty(e,n)]
,{macro:o,parts:s}=i
,{text:c,...l}=i.message
,u=t?.kind===`email`&&t.cc&&{cc:i.copies(e.facts.value.data).cc}
,d=c.trimStart()&&e.model.send(c,{audience:`all`,...l,...a,...u})
,[f,p]=ft(()=>[i2(e,i,`all`,a),{...rv(e,e.lastShown),parts:s}])
,m=(await Promise.all([f,a2(e,d)])).every(Boolean)
;return m&&r&&t?.kind===`email`&&av(e,p),!m&&o.steps.length&&i.setMacro({...o,isDeleted:!0}),m}
async function i2(e,t,n=`all`,r){let[i,a]=n===`all`&&t.file.value?m1(t.file.value):[]
;return i&&(t.file.value=``),await function(e,t){return s0(e,[...o0(e),...t]),l0(e,t)}(e,[...i&&a?[{id:P(),name:a,size:0,response:i}]:[],...t.takeFiles()].map(e=>({...e,audience:n,guard:r}))),a2(e,``)}
function a2({model:e},t){let n=()=>e.thread.outbox.find(({frame:e})=>e.id===t)
,r=n()
;return new Promise(t=>{let i=M(()=>{e.outbox.value;
let[a,o]=[n(),e.files?.uploads.value??[]]
,s=!a&&!!r&&!r.tried||a?.state===`refused`||o.some(({error:e})=>e)
;!s&&(a||o.length>0)||(queueMicrotask(()=>i()),t(!s))
})
})}
function o2({desk:e,one:t,name:n,channel:r}){let{audience:i,inbox:a,unit:o,service:s,phase:c}=t.facts.value
,u=c!==`open`
,d=u||i!==`all`
,{to:f,isPromoted:p}=function(e,t){let n=W(!1)
,r=t?`staff`:e.to.value
;return rr(()=>{t&&(e.to.value=`staff`),(t||r===`all`)&&(n.value=t)
},[t,e.to.value]),{to:r,isPromoted:n.value&&!t&&r===`staff`}}(t,d)
,m=f===`staff`
,h=r?.kind===`email`&&!m
,_=!m&&t.isSending.value
,v=_&&!h
,y=I(n)
,b=W(!1)
,x=t.written(f)
,S=v?t.written(`ahead`):x
,{text:C,content:w,choices:T,file:E,quote:ee,files:D}=x
,{finder:te,list:ne,onKey:re}=fy(t.session,x,{isOn:!m,takesSteps:!0})
,O=!m&&x.steps.length>0
,ie=te.found.value
,oe=ns(r)
,k=m?null:oe
,se=r?.templates.length&&!m?()=>t.dialog.value=`template`:void 0
,ce=m?void 0:f0(w.value,T.value)
,le=t.canPark&&!m&&!k
,ue=!!a&&le
,A=m&&(a||st(s)?.inbox)
;oa(e=>A?[``,...d_(C.value,e)]:[],o);
let de=A?o_(o).filter(({agent:t})=>t!==e.agent):[]
,fe=f1(C,de)
,pe=l_(C.value,de).map(j).join(`, `)
,me=G(null)
,he=e=>{me.current=e,document.getElementById(`write`)?.closest(`form`)?.requestSubmit(),me.current=null
}
,M=gy(t,r?.kind===`email`)
,ge=dn(M,[t.dialog.value])
,_e=G(!1)
,et=()=>_e.current?document.activeElement===document.body:e.wantsToWrite
;rr(()=>{let e=document.getElementById(`write`)
;et()&&e?.focus(),_e.current||=!!e
},[h]);
let N=ne.activeId?{id:dy,row:ne.activeId}:fe.list
,tt=h&&!_p()?J(`email.hint`):l(`write.hint`)
,P=e=>{if(t.fresh.value=void 0,t.trouble.value=``,b.value=!1,document.getElementById(`write`)?.focus(),!m)return void t2(t,{text:e,channel:r,after:M(),next:me.current});if(e2(t,x))return;C.value=``;
let n=l_(e,de)
;e&&(a||u||n.length>0)?t.model.thread.post({op:`note`,text:e,mentions:n}):e&&t.model.send(e,{audience:f}),D.length&&i2(t,x,f)
}
,nt=e=>{_||(x.removeFile(e),t.trouble.value=``)
}
,rt=e=>{(!_||v)&&S.addFiles(e),document.getElementById(`write`)?.focus()
}
;return g(`div`,{class:`writes`,children:[k&&g(pa,{obstacle:k,onTemplate:se}),t.hasModel&&!ie&&!u&&g(lf,{one:t,onSend:m||k?void 0:P}),ie&&g(my,{found:ie,list:ne,customer:y,channel:r,hasSteps:!0}),p&&g(`p`,{class:`notice`,role:`alert`,children:Y(`write.yours`,{name:y})}),g(p1,{one:t,me:e.agent}),fe.suggestions,g(fs,{id:`write`,class:m?`whispers`:``,draft:S.text,onKey:e=>{if(fe.onKey(e)||re(e)||h&&!e.altKey&&!e.ctrlKey&&!e.metaKey)return!0;if(us(e)&&(k||e.target.closest(`form`)?.reportValidity()===!1))return e.preventDefault(),!0;let t=e.isComposing?void 0:cl(e)?.name
;return!(t===`sendAndPark`&&le)&&!(t===`sendAndComplete`&&ue)?!1:(e.preventDefault(),he(t===`sendAndPark`?`snooze`:`complete`),!0)},keepsDraft:!0,box:h?(e,n)=>g(mf,{draft:x,hint:tt,isSending:_,takesFocus:et,onKey:e,onInput:n,id:`write`,label:l(`write.label`),channel:t.facts.value.channel,model:t.model,list:N,isReply:!0,onRemove:()=>t.trouble.value=``}):void 0,list:N,disabled:k===`optedOut`,hint:m?Y(de.length?`mention.hint`:`write.whisperHint`):tt,hasFiles:D.length>x.deleted.length||O,onSend:P,onTyping:n=>{m||e.socket.send({op:`typing`,session:t.session,on:n})
},before:g(z,{children:[g(`div`,{class:`row`,children:[g(`fieldset`,{class:`switch`,children:[g(`legend`,{class:`unseen`,children:Y(`write.to`)}),!d&&g(_y,{one:t,to:`all`,label:Y(`write.toCustomer`,{name:y})}),g(_y,{one:t,to:`staff`,label:Y(`write.toColleagues`),isOnly:d})]}),g(`span`,{class:`grow`}),m&&g(`span`,{class:`small-text soft cut`,children:pe?Y(`mention.notifies`,{names:pe}):Y(`write.unseen`,{name:y})})]}),!m&&g(go,{model:t.model,channel:r,data:t.facts.value.data,children:r?.cc&&g(gf,{one:t})}),ee.value&&!m&&g(`div`,{class:`row quoting`,children:[g(is,{model:t.model,seq:Number(ee.value)}),g(F,{bare:!0,small:!0,icon:q,iconLabel:J(`quote.drop`),onClick:()=>ee.value=``})]})]}),after:g(z,{children:[v&&g(`p`,{class:`soft cut`,children:C.value}),!m&&g(oy,{shown:w,lines:T,isOpen:b}),!m&&g(g1,{file:E}),!m&&g(sy,{one:t}),!h&&g(ms,{files:v?[...D,...S.files]:D,onRemove:nt}),g(na,{text:t.trouble.value}),r&&!m&&!h&&!k&&g(z,{children:[g(_a,{channel:r,text:C.value,content:ce,hasFile:E.value!==``||D.length>0}),g(so,{channel:r,text:C.value,content:ce})]}),g(`div`,{class:`row tools`,children:[!k&&!u&&!h&&g(os,{model:t.model,onFiles:rt,low:!0}),!m&&!h&&k!==`optedOut`&&g(z,{children:[g(F,{bare:!0,small:!0,icon:ai,iconLabel:Y(`responses.open`),onClick:()=>{ie||(C.value+=C.value?`
/`:`/`),document.getElementById(`write`)?.focus()
}}),g(F,{bare:!0,small:!0,iconLabel:Y(`choices.open`),icon:fn,"aria-pressed":b.value,onClick:()=>b.value=!b.value})]}),se&&!k&&g(F,{bare:!0,small:!0,icon:ae,iconLabel:J(`template.title`),onClick:se}),g(`span`,{class:`grow small-text soft cut key-hint`,children:!d&&!le&&!k&&Y(m?`write.back`:`write.how`,{key:X(`whisper`)})}),le&&g(F,{bare:!0,small:!0,class:`send-and-park`,title:X(`sendAndPark`),onClick:()=>he(`snooze`),children:g(`span`,{class:`cut`,children:Y(`park.send`)})}),ue&&g(F,{bare:!0,small:!0,class:`send-and-park`,title:X(`sendAndComplete`),onClick:()=>he(`complete`),children:g(`span`,{class:`cut`,children:Y(`finish.send`)})}),g(F,{type:`submit`,primary:!0,small:!0,class:`send`,disabled:k!==null,children:[m?Y(`write.whisper`):l(_?`talk.sending`:`write.send`),` `,g(hn,{mirror:!0})]})]})]})}),r&&t.dialog.value===`template`&&g(ga,{templates:r.templates,onSend:e=>t.model.thread.post({op:`send`,...e,...ty(t,ge)}),onClose:()=>t.dialog.value=null})]})}
var s2={transfer:`transfer.go`,conclude:`finish.go`,leave:`more.leave`,close:`more.close`,pull:`assign.me`,accept:`offer.accept`,consult:`invite.go`,end_consult:`colleague.remove`,park:`park.go`,tags:`tags.title`}
,c2=(e,{frame:t})=>t.op===`consult`||t.op===`transfer`?hm(e):H(e)
;function l2(e){let t=s2[e.frame.op]
;return mo(e)??(t?Y(t):e.frame.op)}
var u2=`conversation-tags`
;function d2({desk:e,one:t,onPerson:n}){let{model:r}=t
,{service:i,queue:a,phase:o,thread:s,audience:c,data:l,wasMentioned:d,isClosed:f,customer:p}=t.facts.value
,m=oo(r)
;p2(t);
let h=o===`open`&&c===`all`
,_=e=>{t.to.value=`all`,t.draft(`quote`).value=String(e),document.getElementById(`write`)?.focus()
}
,{name:v}=t
,y=ml(t.facts.value)
,b=y&&t.facts.value.inbox?.reply_due
,x=r.events.value.some(e=>e.by===p&&(e.type===`message`||e.type===`notice`&&e.kind===`file`))
,S=()=>t.dialog.value=null
,C=$.value===`all`&&!e.isActive(t.session)&&u.value.q
,w=[i&&T(i),a&&fa(a)].filter((e,t,n)=>e&&n.indexOf(e)===t)
;return g(`section`,{class:`sheet`,"aria-label":Y(`sheet.title`,{name:v}),children:[g(s1,{desk:e,one:t,onPerson:n}),g(`div`,{class:`about`,children:[g(ho,{channel:t.facts.value.channel}),m?.kind===`email`&&g(`bdi`,{class:`address cut`,children:_o(m.address)}),l[`system.spam_suspected`]&&g(`b`,{class:`suspected`,title:J(`email.spamWhy`),children:J(`email.spam`)}),me(l)&&x&&g(`span`,{class:`left-message`,children:Y(`sheet.leftMessage`)}),g(`span`,{class:`soft cut`,children:w.join(`, `)}),g(m2,{desk:e,one:t}),g(`span`,{class:`grow`}),b&&g(`span`,{class:`soft`,children:Y(`sheet.replyDue`,{due:lr(b)})})]}),C&&g(up,{one:t,q:C}),s&&g(th,{one:t,thread:s}),t.past.value?g(c1,{one:t,past:t.past.value}):g(co,{model:r,describe:o===`reading`?ic:_g,canWrite:h||!!t.facts.value.completing,onQuote:h&&m?.capabilities?.quotes?_:void 0,Below:t.hasModel?df:void 0,prefersText:!!C,unread:t.fresh.value,pinned:t.pinned.value,through:t.through,children:[g(cc,{model:r}),g(gs,{model:r,explain:c2,describeWrite:l2,onEdit:(e,n)=>t.writeAgain(e,n),actions:e=>g(g2,{one:t,entry:e})}),g(sc,{model:r,explain:H})]}),!t.past.value&&g(ff,{desk:e,one:t}),g(_2,{desk:e,one:t}),o!==`open`&&g(lg,{desk:e,one:t}),(o===`open`||d&&!f)&&g(f2,{desk:e,one:t,channel:m}),y&&t.dialog.value===`invite`&&g(sf,{one:t,onClose:S}),y&&t.dialog.value===`park`&&g(tp,{one:t,onClose:S}),y&&m&&t.dialog.value===`merge`&&g(op,{desk:e,one:t,address:m.address,onClose:S}),t.dialog.value===`routing`&&g(sp,{session:t.session,name:v,onClose:S})]})}
function f2({desk:e,one:t,channel:n}){let r=(cr(t.facts.value.channel)?.kind??`email`)===`email`
;return n===void 0&&r?g(`p`,{class:`done`,children:Q(`loading`)}):g(o2,{desk:e,one:t,name:t.name,channel:n??null})}
function p2(e){let{last:t,customer:n,inbox:r,channel:i}=e.facts.value
,a=(r||i)&&t?.by===n?t.seq:0
;K(()=>{let t=requestAnimationFrame(()=>{let t=document.querySelector(`.sheet .log [data-seq="${a}"]`)
,n=t?.closest(`.roll`)
;!t||!n||e.pinned.peek()||t.clientHeight<n.clientHeight/2||t.getBoundingClientRect().top>=n.getBoundingClientRect().top||(n.dispatchEvent(new Event(`scroll`)),t.scrollIntoView(),n.dispatchEvent(new Event(`scroll`)))
})
;return()=>cancelAnimationFrame(t)},[a])
}
function m2({desk:e,one:t}){let{tags:n,unit:r,phase:a,isClosed:o,completing:s}=t.facts.value
,c=a===`open`||a===`wrap-up`||!!s
;return g(ac,{id:u2,label:Y(`tags.title`),addLabel:Y(`tags.add`),tags:n,available:i(r),onChange:c?e=>t.request({op:`tags`,...e}):o?n=>U(`POST /v1/sessions/{session}/tags`,{path:{session:t.session},body:{id:P(),...n}}).then(()=>t.readLateEvents()).catch(t=>e.trouble.value=un(t)):void 0})}
var h2=[410,413,422]
;function g2({one:e,entry:t}){let{state:n,tried:r,frame:i,refusal:a}=t
;return i.op===`send`?n===`refused`&&!h2.includes(a?.status??0)?g(F,{small:!0,onClick:()=>e.model.resend(t),children:Y(a?.code===`already_answered`?`pending.anyway`:`pending.again`)}):n!==`sending`||r?null:g(F,{bare:!0,small:!0,onClick:()=>e.writeAgain(e.model.withdraw(t),t),children:Y(`pending.back`)}):null}
function _2({desk:e,one:t}){let{closesAt:n,phase:r,here:i,customer:a,email:o,inbox:s,parked:c}=t.facts.value
,l=n?Math.max(0,(Date.parse(n)-tn.value)/1e3):0
;return di.value?r===`open`?s&&c?g(`p`,{class:`notice quiet`,children:[g(`span`,{class:`grow`,children:Y(`done.parked`,{due:lr(c.due)})}),g(F,{bare:!0,small:!0,onClick:()=>void e.pull(t.session,s.assignee),children:Y(`workbin.resume`)}),g(gg,{desk:e,one:t})]}):hl(t.facts.value)?g(`p`,{class:`notice quiet`,children:[g(`span`,{class:`grow`,children:[g(`b`,{children:[Q(`withBot`),`.`]}),` `,Q(`withBot.hint`)]}),g(F,{bare:!0,small:!0,onClick:()=>void e.pull(t.session,null),children:Q(`takeOver`)})]}):gl(t.facts.value)?g(`p`,{class:`notice overdue`,children:[g(d,{}),Y(`sheet.overdue`,{name:I(t.name)})]}):n?g(`p`,{class:`notice`,children:Y(`sheet.closes`,{time:sn(l)})}):i.get(a)?.away?g(`p`,{class:`notice quiet`,children:[g(o?fi:li,{}),Y(o?`sheet.awayEmail`:`sheet.away`,{name:I(t.name),email:I(o?.address??``)})]}):null:null:g(`p`,{class:`notice`,role:`status`,children:[g(ir,{}),g(`span`,{children:[g(`b`,{children:Y(`lost.since`,{time:fr(pi.value)})}),` `,Y(`lost.writeOn`)]})]})}
function e4(e){let{value:t}=e.facts
,n=ml(t)&&!t.inbox
,r=(t.phase===`open`||t.phase===`wrap-up`)&&i(t.unit).length>0
,a=n?t.consults.filter(({agent:e})=>e):[]
;return[n&&{label:Y(`invite.long`),icon:m,key:`invite`,run:()=>e.dialog.value=`invite`},e.canPark&&{label:Y(`park.long`),icon:la,key:`park`,run:()=>e.dialog.value=`park`},r&&{label:Y(`tags.add`),icon:gt,key:`tag`,run:()=>D(`conversation-tags`)},...a.flatMap(t=>rf(e,t)).map(({label:e,run:t})=>({label:e,run:t,icon:en}))].filter(e=>e!==!1).map(e=>({...e,group:`here`}))}
function t4(e){let t={name:``,identifiers:[]}
;return to(A.value?.channels,t).length===0?[]:[{group:`others`,label:J(`new.title`),icon:ue,run:()=>e.newMessage.value=t}]}
var n4=[`break`,`lunch`,`after call work`,`training`]
;function r4(e){let t={break:`reason.break`,lunch:`reason.lunch`,"after call work":`reason.after`,training:`reason.training`,no_answer:`reason.noAnswer`}
;return Object.hasOwn(t,e)?Y(t[e]):e}
var i4=()=>A.value?.reasons.length?A.value.reasons:n4
;function a4({desk:e,onCommands:t}){let{value:n}=e.own
,{value:r}=e.wanted
,i=n?.state===`ready`
,a=e.socket.state.value===`connected`&&!r
,o=(r??n?.state)===`ready`?Y(`own.ready`):Y(`own.notReady`)
,s=!i&&n?.reason&&!r?`: ${r4(n.reason)}`:``
,c=y()?he(e.agent):void 0
,l=c?ht(c):``
,u=!i&&l||`${o}${s}`
,d=W(!1)
,f=W(!1)
;return g(`header`,{children:[g(`span`,{class:`own`,children:[g(F,{id:`ready`,small:!0,"aria-pressed":i,title:Y(i?`own.rest`:`own.go`),onClick:()=>{tf(),e.go(i?`not_ready`:`ready`)
},children:[g(`span`,{class:`dot ${i&&a?`on`:``}`}),g(`span`,{class:`cut`,children:a||!n?g(`b`,{children:u}):Y(`own.unsure`,{state:u})})]}),g(v,{label:Y(`own.menu`),icon:ee,children:[g(F,{bare:!0,onClick:()=>void e.go(`ready`),children:Y(`own.ready`)}),i4().map(t=>g(F,{bare:!0,onClick:()=>void e.go(`not_ready`,t),children:[Y(`own.notReady`),`: `,r4(t)]},t)),c&&g(F,{bare:!0,onClick:()=>d.value=!0,children:l||Y(`away.go`)}),g(F,{bare:!0,onClick:()=>f.value=!0,children:Y(`own.notifications`)})]})]}),d.value&&g(np,{agent:e.agent,onClose:()=>d.value=!1}),f.value&&g(hp,{onClose:()=>f.value=!1}),g(`span`,{class:`grow`}),t4(e).map(({label:e,run:t})=>g(F,{bare:!0,small:!0,icon:ut,iconLabel:Y(`list.compose`),onClick:t},e)),g(F,{bare:!0,small:!0,class:`commands`,icon:cn,onClick:t,children:[g(`span`,{class:`unseen`,children:Y(`commands.title`)}),g(`kbd`,{children:X(`commands`)})]})]})}
function o4({desk:e}){let{state:t,reason:n}=e.own.value??{}
;return t!==`not_ready`||n!==`no_answer`?null:g(`div`,{class:`no-answer`,role:`alert`,children:[g(`p`,{children:Y(`own.noAnswer`)}),g(F,{small:!0,disabled:e.wanted.value!==null,onClick:()=>void e.go(`ready`),children:Y(`own.go`)})]})}
var s4=()=>document.getElementById(`write`)?.focus()
;function c4(e,t){return[...l4(e,t),...u4(e,t),...d4(e),...t4(e),...function(e){let t=e.lists.assigned.value.filter(({status:e})=>e===`parked`)
,n=(t,n)=>({session:i,nick:a})=>({group:`others`,label:Y(t,{name:r(a,i)}),icon:n,run:()=>void e.pull(i)})
;return[...t.map(n(`workbin.resumeWhom`,la)),...am(e).map(n(`pull.takeWhom`,et))]}(e)]}
function l4(e,t){let{value:n}=e.current
;if(!n)return[];let{phase:r,inbox:i}=n.facts.value
,a=ml(n.facts.value)
;return[a&&{group:`here`,label:Y(i?`assign.title`:`transfer.long`),icon:ea,key:`transfer`,run:()=>D(`transfer`)},a&&{group:`here`,label:Y(`write.toColleagues`),icon:li,key:`whisper`,run:()=>function(e){let{value:t}=e.current
;t&&(t.to.value=t.to.value===`staff`?`all`:`staff`),s4()
}(e)},(a||r===`wrap-up`)&&{group:`here`,label:Y(`finish.long`),icon:x,key:`finish`,run:f4},...e4(n),a&&!!i&&{group:`here`,label:Y(`finish.spam`),icon:o,run:()=>n.complete({spam:!0})},a&&!i&&{group:`here`,label:Y(`more.close`),icon:q,run:()=>n.close()},r===`open`&&!i&&{group:`here`,label:Y(a?`more.leave`:`more.leaveCoaching`),icon:pe,run:()=>n.leave()},{group:`here`,label:Y(`person.long`),icon:rn,key:`person`,run:()=>t.showPerson()},r===`done`&&{group:`here`,label:Y(`done.close`),icon:q,run:()=>e.close(n.session)}].filter(e=>e!==!1)}
function u4(e,t){let[n]=e.offers.value
,i=n?r(n.nick,n.session):``
;return[n!==void 0&&{group:`self`,label:Y(`offer.acceptWhom`,{name:i}),icon:x,key:`accept`,run:()=>e.accept(n)},n!==void 0&&{group:`self`,label:Y(`offer.declineWhom`,{name:i}),icon:q,key:`decline`,run:()=>e.decline(n)},{group:`self`,label:Y(`own.toggle`),icon:et,key:`ready`,run:()=>function(e){e.go(e.own.value?.state===`ready`?`not_ready`:`ready`)
}(e)},...i4().map(t=>({group:`self`,label:`${Y(`own.notReady`)}: ${r4(t)}`,icon:et,run:()=>void e.go(`not_ready`,t)})),...Object.keys(_d).filter(e=>e!==ef.value).map(e=>({group:`self`,label:Y(`sound.${e}`),icon:pr,run:()=>function(e){ef.value=e,gd.set(`loudness`,e),sd(_d[e])
}(e)})),{group:`self`,label:Y(`keys.title`),icon:fn,key:`keys`,run:t.showKeys},{group:`self`,label:Y(`own.signOut`),icon:hn,run:()=>void ar()}].filter(e=>e!==!1)}
function d4(e){let t=t=>()=>{let n=e.lists.near(t)
;n&&e.choose(n)
}
,n=e.held.value.map(t=>{let{last:n}=t.facts.value
,r=n?`, ${n.text.slice(0,60)}`:``
;return{group:`others`,label:`${t.name}${r}`,icon:ia,run:()=>e.choose(t.session)}})
;return[{group:`others`,label:Y(`keys.next`),icon:ee,key:`next`,run:t(1)},{group:`others`,label:Y(`keys.previous`),icon:sa,key:`previous`,run:t(-1)},...n,...e.lists.assigned.value.map(({session:t,nick:n,subject:i})=>({group:`others`,label:[r(n,t),i].filter(Boolean).join(`, `),icon:ia,run:()=>e.choose(t)})),...gp.map(e=>({group:`others`,label:Q(`view.go`,{name:Q(`view.${e}`)}),icon:fn,run:()=>N(em(e),{step:!0})}))]}
function f4(){let e=document.getElementById(ig)
;e?.contains(document.activeElement)?sg():e?.checkVisibility()?e.querySelector(`input`)?.focus():D(ag)
}
function p4({name:e,nth:t},n,r){let i={commands:r.showCommands,write:s4,part:m4}
;if(i[e])return i[e](),!0;if(e===`nth`&&t){let e=n.lists.near(t,!0)
;return e&&n.choose(e),e!==void 0}let a=c4(n,r).find(({key:t})=>t===e)
;return a?.run(),a!==void 0}
function m4(){let e=[document.querySelector(`.line.here`)?`.line.here`:`#ready`,`.roll`,`#write`,`.side button, .side input`].map(e=>document.querySelector(e)).filter(e=>e?.checkVisibility())
;e[(e.findIndex(e=>e?.closest(`aside, .roll, .composer`)?.contains(document.activeElement))+1)%e.length]?.focus()
}
function h4({desk:e}){return e.trouble.value?g(`p`,{class:`toast`,role:`alert`,children:[e.trouble.value,g(F,{bare:!0,small:!0,icon:q,iconLabel:Y(`trouble.close`),onClick:()=>e.trouble.value=``})]}):null}
function g4({one:e}){let{nick:t,contact:n,data:r}=e.facts.value
,{name:i}=e
,a=Object.entries(n).filter(([e,n])=>e!==`name`||n!==t)
;return g(`section`,{class:`contact-section`,children:[g(`div`,{class:`row who`,children:[g(aa,{name:i,class:`big`}),g(`div`,{class:`grow`,children:[g(`h2`,{dir:`auto`,children:i}),g(_4,{facts:e.facts.value})]})]}),g(`dl`,{class:`facts`,children:[...a,...Object.entries(r)].map(([e,t])=>g(el,{name:e,value:t},e))})]})}
function _4({facts:{identity:e,link:t}}){let n=e!==``||t?.verified
;return g(`p`,{class:`small-text soft row`,children:[n?g(tt,{size:`small`,class:`proved`}):g(rn,{size:`small`}),g(`span`,{class:`cut`,children:e?Y(`person.proved`,{identity:I(e)}):Y(n?`person.verified`:`person.said`)})]})}
function e3({desk:e,one:n}){let{link:r,nick:i,unit:a,contact:o,data:s,phase:c,channel:l,invitedAs:u,isClosed:d,inbox:f}=n.facts.value
,{session:p}=n
,m=n.through!==``
,h=m||!t.value?p:``
,_=gm(n)
,v=t.value||m&&!d&&!_
,y=`${r?.seq} ${f?.assignee} ${c===`reading`}`
,x=mc(r?.contact_id??p,h,y,v)
,S=r?.previous
,{value:C}=x.profile.data
,w=l!==``&&!C&&(!v||!!x.profile.problem.value)
,{data:T}=si(async()=>w?ma(p):null,`${p} ${w}`)
,E=T.value?.address
,ee=E?[{kind:`channel`,scope:l,value:E,verified:!1}]:[]
,D={name:C?.attributes.name??i,identifiers:C?.identifiers??ee,channel:l}
;return g(_c,{contact:x,conversation:{session:p,name:n.name,unit:a,attributes:o,isOwnStart:_&&!v,revision:JSON.stringify([r?.seq,x.profile.data.value?.version,s])},status:g(_4,{facts:n.facts.value}),actions:g(no,{recipient:D,onOpen:t=>e.newMessage.value=t}),rareActions:!u&&(c!==`reading`||t.value)&&g(ro,{session:p,name:n.name,isOnChannel:l!==``,revision:d}),readOnly:!m&&!t.value,selected:n.past.value?.session,onOpen:t=>{h?n.past.value=t:e.choose(t.session)
},children:[E&&g(el,{name:`channel`,value:_o(E)}),Object.entries(s).map(([e,t])=>g(el,{name:e,value:t},e)),S&&g(gc,{label:Y(`person.previous`),children:[j(S.agent),`, `,b(S.at)]})]})}
function t3({one:e}){let{here:t,me:n,consults:i}=e.facts.value
,a=[...t.values()].filter(({role:e})=>e!==`flow`)
;if(a.length===0)return null;let o=({role:t,nick:n})=>t===`customer`?r(n,e.session):n??``
;return g(`section`,{children:[g(`h2`,{children:Y(`people.title`)}),g(`ul`,{class:`people`,children:[a.map(t=>g(`li`,{class:n3(t)?`unseen-by-customer`:``,children:[g(aa,{name:o(t),highlighted:t.party===n,...t.role===`bot`?{icon:ur}:{}}),g(`span`,{class:`grow cut`,dir:`auto`,children:t.party===n?Y(`people.you`):o(t)}),g(`span`,{class:`small-text soft`,children:r3(t,e)}),ml(e.facts.value)&&i.filter(({agent:e})=>e===t.agent).map(t=>g(af,{one:e,consult:t},t.consult))]},t.party)),i.filter(({agent:e})=>!e).map(t=>g(of,{one:e,consult:t},`invitation ${t.consult}`))]})]})}
var n3=({audience:e=`all`})=>e!==`all`
;function r3(e,t){if(e.away)return Y(`people.away`);if(t.model.typists.value.has(e.party))return Y(`people.writes`);let n=t.facts.value.consults.find(({agent:t})=>t===e.agent)
;return n?Y(`people.${n.mode}`):e.audience===`supervisors`?Y(`people.watches`):n3(e)?Y(`people.coaches`):e.role===`customer`?nc(t.model):e.party===t.facts.value.me?Y(`people.youAnswer`):Y(e.role===`bot`?`people.bot`:`people.answers`)}
function i3({desk:e,one:t,isOpen:n,onClose:r}){let{phase:i,isClosed:a,service:o,audience:s}=t.facts.value
;return g(`aside`,{tabIndex:0,class:`side ${n?`open`:``}`,"aria-label":Y(`person.title`),children:[g(F,{bare:!0,small:!0,class:`fold`,icon:q,iconLabel:Y(`person.close`),onClick:r}),i!==`taking`&&o?g(e3,{desk:e,one:t}):g(g4,{one:t}),i===`open`&&s===`all`&&!!A.value?.actions?.length&&g(pf,{one:t},t.session),i===`open`&&st(o)?.assist&&g(cf,{one:t}),!a&&g(t3,{one:t}),(!e.isActive(t.session)||$.value===`all`)&&!e.only&&g(dp,{one:t})]})}
var a3=()=>new URLSearchParams(location.hash.slice(1)).get(`session`)?.trim().toLowerCase()||null
,o3=n(a3())
;addEventListener(`hashchange`,()=>o3.value=a3());
function s3({desk:e,session:t}){K(()=>or(()=>e.socket.lastReceivedAt),[e]);
let n=W(!1)
,{value:r}=e.current
,i=e.offers.value.find(e=>e.session===t)
;return g(`div`,{class:`staff desk embedded`,children:[g(`main`,{children:[r&&!i?g(`div`,{class:`panel`,"data-phase":r.facts.value.phase,"data-session":t,children:[g(d2,{desk:e,one:r,onPerson:()=>n.value=!n.value}),g(i3,{desk:e,one:r,isOpen:n.value,onClose:()=>n.value=!1})]}):g(`section`,{class:`sheet wide`,"aria-label":Y(`empty.title`),children:g(`div`,{class:`empty`,children:i?g(`ul`,{"aria-label":Y(`offer.title`),children:g(dl,{offer:i,rings:!0,onAccept:()=>e.accept(i),onDecline:()=>e.decline(i)})}):g(`p`,{role:`status`,children:Y(`embedded.notYours`)})})}),g(h4,{desk:e})]}),e.newMessage.value&&g(hf,{desk:e,recipient:e.newMessage.value}),g(`footer`,{class:`status ${di.value?``:`lost`}`,children:[g(`h1`,{class:`unseen`,children:`Holdfast`}),g(`span`,{class:`grow`}),g(pt,{state:e.socket.state.value})]})]})}
var c3=5e3
,l3=6e4
,u3=[`pointermove`,`pointerdown`,`keydown`,`focus`]
,d3=Date.now()
;for(let e
 of u3)addEventListener(e,()=>d3=Date.now());
var f3=()=>!document.hidden&&Date.now()-d3<l3
;function p3(e,t){d3=Date.now();
let n=!1
,r=()=>{(n=!f3())||e()
}
,i=()=>{n&&r()
}
,a=setInterval(r,t)
;for(let e
 of u3)addEventListener(e,i);
return()=>{clearInterval(a);
for(let e
 of u3)removeEventListener(e,i)
}}
var m3=20
,h3=100
,g3=c3/4
;async function _3(e,t){let n={entries:[],cursor:``,partial:!1}
;for(let r=0
;r<t.pages;r+=1){let r=await O(`GET /v1/inbox`,{query:{...e,cursor:n.cursor,limit:50}})
;if(n.entries.push(...r.entries),n.partial||=r.partial,n.cursor=r.cursor??``,!n.cursor)break;t.notBefore=Math.max(t.notBefore,Date.now())+g3
}return n}
var e6=class extends gi{constructor(e){let t={pages:m3,notBefore:0}
;super(()=>(t.notBefore=0,Promise.all(e.map(e=>_3(e,t))))),this.entries=R(()=>this.data.value?.flatMap(({entries:e})=>e)??[]),this.hasMore=R(()=>!!this.data.value?.some(({cursor:e})=>e)),this.scan=t
}
async readMore(e=!1){this.hasMore.peek()&&(this.scan.pages=Math.max(this.scan.pages+m3,e?h3:0),await this.load())
}
}
,t6=[`waiting`,`answered`,`filing`,`finished`]
;function n6({phase:e,since:t}){return e===`done`?`finished`:e===`wrap-up`?`filing`:t||e===`taking`?`waiting`:`answered`}
var r6={waiting:(e,t)=>i6(e.since??`~`,t.since??`~`),answered:(e,t)=>i6(t.last?.at??``,e.last?.at??``),filing:(e,t)=>i6(e.last?.at??``,t.last?.at??``),finished:(e,t)=>i6(t.doneAt,e.doneAt)}
,i6=(e,t)=>e<t?-1:+(e>t)
;function a6(e){let t=t=>e.filter(({facts:e})=>n6(e)===t).sort((e,n)=>r6[t](e.facts,n.facts)).map(({session:e})=>e)
;return{waiting:t(`waiting`),answered:t(`answered`),filing:t(`filing`),finished:t(`finished`)}}
function o6(e){let t
;return R(()=>{let n=e()
;return t=t&&t6.every(e=>String(n[e])===String(t?.[e]))&&t?t:n})}
function s6(e,t){let n=new Set(t6.flatMap(e=>t[e]))
,r=new Set(t6.flatMap(t=>e[t]))
,i=i=>[...e[i].filter(e=>n.has(e)),...t[i].filter(e=>!r.has(e))]
;return{waiting:i(`waiting`),answered:i(`answered`),filing:i(`filing`),finished:i(`finished`)}}
function c6({desk:e,one:t,brief:n}){let{last:r,since:i,phase:a,customer:o,invitedAs:s,channel:c}=t.facts.value
,{value:l}=t.unread
,{name:u}=t
,d=t.model.typists.value.has(o)
,f=r?.by===t.facts.value.customer
,p=dn(()=>r?f?cs(r):ls(r.text):``,[r,f])
,m=e.chosen.value===t.session||a===`done`?``:t.unsent
,h=m||(d?Y(`line.writes`):a===`taking`?Y(`line.taking`):p)
,_=g(`span`,{class:`last cut ${d?`writes`:``}`,dir:`auto`,children:[m&&g(`b`,{class:`draft`,children:[Y(`line.draft`),` `]}),h]})
,v=gl(t.facts.value)
;return g(_h,{desk:e,session:t.session,name:u,channel:c,class:`${n?`brief`:``} ${l?`unread`:``}`,wait:i&&!n?{since:i,isOverdue:v}:null,time:r&&lr(r.at),badges:g(z,{children:[l>0&&g(`span`,{class:`count`,children:[l,g(`span`,{class:`unseen`,children:[` `,Y(`line.unread`,{count:l})]})]}),g(ho,{channel:c,bare:!0}),v&&g(`span`,{class:`overdue`,children:Y(`line.overdue`)}),s&&g(`span`,{class:`invited ${s}`,children:Y(`invite.${s}`)}),n&&_]}),children:!n&&_})}
function l6({title:e,class:t,children:n,count:r=n.length}){return n.length===0?null:g(`section`,{class:t,"aria-label":e,children:[g(`h2`,{children:[g(`b`,{children:e}),` `,r]}),g(`ul`,{children:n})]})}
var u6=[`waiting`,`answered`,`filing`]
,d6=8e3
;function f6(e){let t=W(!1)
,n=G(e.order.peek())
,r=G(void 0)
,{value:i}=e.order
;n.current=t.value?s6(n.current,i):i;
let a=()=>{clearTimeout(r.current),t.value=!1
}
,o=()=>{clearTimeout(r.current),r.current=setTimeout(a,d6),t.value=!0
}
;K(()=>a,[]);
let s={onPointerMove:o,onPointerLeave:a,onFocusIn:o,onFocusOut:a}
;return{order:n.current,handlers:s}}
var p6=(e,t)=>t.flatMap(t=>e.conversations.value.get(t)??[])
;function m6({session:e,name:t,facts:n}){let{service:r,queue:i,channel:a,assigned:o,tags:s,overdue:c,phase:l}=n.value
,u=l===`done`?`closed`:l===`wrap-up`?`wrap_up`:`active`
;return{...nh,session:e,nick:t,service:r,queue:i,status:u,channel:a||null,agent:o||null,tags:[...s],overdue:!!c}}
function h6({desk:e,part:t,chats:n}){return g(l6,{class:t,title:Y(`list.${t}`),children:n.map(n=>g(c6,{desk:e,one:n,brief:t!==`waiting`},n.session))})}
function g6({desk:e,calm:{order:t,handlers:n}}){let r=u6.flatMap(n=>p6(e,t[n])).map(m6)
;return rr(()=>{e.lists.liveRows.value=r
}),g(`div`,{class:`live-chats`,...n,children:u6.map(n=>g(h6,{desk:e,part:n,chats:p6(e,t[n])},n))})}
var _6=V(async()=>(await L(async()=>{let{default:e}=await import(`./review-Review.js`)
;return{default:e}},__vite__mapDeps([44,1,2,45]),import.meta.url)).default)
,eb=200
;function tb(e,{agent:t=``,queue:n=``}){let r=t&&y()?[{view:`parked`,agent:t}]:[]
;return{mine:[{view:e,agent:t}],team:[{view:`waiting`,queue:n},{view:`unattended`,queue:n},...r],open:[{view:e,agent:t,queue:n},...r],snoozed:[{view:`parked`,agent:t}],follow_up:[{view:e}]}[e]}
function nb(e,t,n){let r=tb(t,u.value)
,i=dn(()=>n?e.lists.mine:new e6(r),[JSON.stringify(r)])
,a=se(()=>om(e)[t]).value
,o=()=>n||e.bulk.selected.peek().length>0||Date.now()<i.scan.notBefore||void i.load()
;return K(()=>(e.lists.readRest=()=>i.readMore(!0),i.load(),n?void 0:()=>i.cancel()),[i,n||e.lists.revision.value]),K(()=>{let e=t===`follow_up`||!a||i.entries.peek().length===0
;i.data.peek()&&(f3()||e&&!document.hidden)&&o()
},[a]),K(()=>p3(o,c3),[i]),i}
function rb(e,t){let n=G(t)
,r=[...t]
,i=new Set(e.bulk.selected.value)
;for(let{session:e}
of t)i.delete(e);
return n.current.forEach((t,n)=>{i.delete(t.session)&&!e.isActive(t.session)&&r.splice(n,0,t)
}),n.current=r,r}
function ib({desk:e,view:n,calm:{order:r,handlers:i}}){let{value:a}=u
,o=n===`mine`&&(a.agent??e.agent)===e.agent
,s=nb(e,n,o)
,c=function(e){let t=G(void 0)
,{value:n}=e.lists.assigned
;return t.current=[...n,t.current].find(t=>t?.mentioned&&t.session===e.chosen.value),t.current?[t.current,...n]:n}(e)
,l=W(o?eb:50)
,d=e=>fh(e,a)
,f=n===`open`&&t.value?e.board.value:null
,p=f?sh(f).filter(d):[]
,m=f&&a.tag?sh(f).length:0
,h=[...p,...o?c:s.entries.value]
,_=u6.flatMap(e=>r[e])
,v=hh(rb(e,h).filter(e=>d(e)&&!_.includes(e.session)),o)
,y=v.flatMap(([,e])=>e)
,b=p6(e,o?r.finished:[]).filter(e=>d(m6(e))&&!y.some(({session:t})=>t===e.session))
,x=[...y,...b.map(m6)]
;rr(()=>{e.lists.viewRows.value=x
});
let S=(o||!!f)&&p6(e,_).some(e=>d(m6(e)))
,C=v.some(([,e])=>e.length>l.value)
,w=C||s.hasMore.value
,T=()=>{l.value+=50,C||s.readMore()
}
,E=({session:t},n)=>n<l.value||t===e.chosen.value
;return g(`div`,{class:`scroll`,...i,children:[v.map(([t,n])=>g(l6,{class:`entries`,title:Q(`group.${t}`),count:n.length,children:n.filter(E).map(t=>g(rg,{desk:e,entry:t},t.session))},t)),w&&g(F,{bare:!0,small:!0,class:`more`,onClick:T,children:Q(`more`)}),g(h6,{desk:e,part:`finished`,chats:b}),g(ab,{listing:s,view:n,isEmpty:x.length===0&&!w&&!S,omitted:f?f.more.waiting+f.more.open+m:0}),n===`follow_up`&&g(_6,{})]})}
function ab({listing:t,view:n,isEmpty:r,omitted:i}){let[a,o]=[t.data.value,t.problem.value]
;if(o)return g(na,{text:e()?un(o):``});let s=[r&&Q(a?dh(u.value)?`empty.filtered`:`empty.${n}`:`loading`),t.hasMore.value&&Q(`checked`,{count:t.entries.value.length}),a?.some(({partial:e})=>e)&&Q(`partial`),i>0&&Q(`omitted`,{count:i})]
;return g(`p`,{class:`remarks`,"aria-live":`polite`,children:s.filter(Boolean).join(` `)})}
var ob=[`late`,`overdue`,`waiting`,`active`,`wrap_up`,`open`]
;function sb(){let{queues:e=[],services:n=[],channels:r=[],agents:a=[],units:o=[]}=A.value??{}
,s=$.value!==`mine`||t.value
;return{state:ob.map(e=>({value:e,label:Q(`status.${e}`,{time:ti(ii.value)})})),queue:e.map(({queue:e})=>({value:e,label:fa(e)})),service:n.map(({service:e})=>({value:e,label:T(e)})),channel:[{value:`web`,label:Q(`filter.web`)},...r.map(({channel:e})=>({value:e,label:le(e)}))],agent:s?a.map(e=>({value:e.agent,label:_i(e)})):[],unit:o.map(({unit:e,title:t})=>({value:e,label:t||e})),tag:i().map(e=>({value:e,label:C(e)}))}}
function cb(){let[e,t]=[u.value,sb()]
,n=e.text??``
,r=()=>N({...em(`all`),q:n.trim()},{step:!0})
;return g(z,{children:[g(`div`,{class:`find`,role:`search`,children:[g(cn,{}),g(`input`,{type:`search`,dir:`auto`,"aria-label":Q(`search`),placeholder:Q(`search`),value:n,onInput:({currentTarget:e})=>N({text:e.value}),onKeyDown:e=>e.key===`Enter`&&!e.isComposing&&r()}),g(v,{label:Q(`filter`),icon:gr,class:`bare`,form:!0,lazy:!0,children:g(`form`,{children:lh.filter(e=>t[e].length>(e===`tag`?0:1)).map(n=>n===`agent`&&te.value?g(er,{label:Q(`filter.agent`),choices:t.agent,chosen:j(e[n]??``),onChange:e=>N({agent:e})},n):g(_,{label:Q(`filter.${n}`),emptyLabel:Q(`filter.any`),choices:t[n],value:e[n]??``,onChange:({currentTarget:e})=>N({[n]:e.value})},n))})})]}),g(`div`,{class:`chips`,children:[lh.filter(t=>e[t]).map(n=>{let r=t[n].find(({value:t})=>t===e[n])?.label??(n===`agent`?j:String)(e[n]??``)
;return g(`button`,{type:`button`,class:`chip`,"aria-label":Q(`filter.remove`,{label:r}),onClick:()=>N({[n]:``}),children:[r,g(q,{size:`small`})]},n)}),lh.some(t=>e[t])&&g(mp,{}),n!==``&&g(F,{small:!0,icon:cn,onClick:r,children:Q(`search.all`)})]})]})}
function lb({desk:e,onCommands:t}){let n=$.value===`contacts`?`mine`:$.value
;rr(()=>e.bulk.clear(),[n]);
let{value:r}=e.offers
,i=f6(e)
;return g(`aside`,{class:`lines`,"aria-label":Y(`list.title`),children:[g(`h1`,{class:`unseen`,children:Y(`list.title`)}),g(a4,{desk:e,onCommands:t}),g(`p`,{class:`unseen`,role:`alert`,children:r[0]&&ul(r[0],`notify.offer`)}),g(ub,{desk:e}),g(sm,{desk:e}),g(o4,{desk:e}),g(db,{desk:e}),g(`ul`,{class:`offers`,"aria-label":Y(`offer.title`),children:r.map((t,n)=>g(dl,{offer:t,rings:n===0,onAccept:()=>e.accept(t),onDecline:()=>e.decline(t)},t.reservation))}),g(g6,{desk:e,calm:i}),n===`all`?g(cp,{desk:e}):g(z,{children:[g(cb,{}),g(ib,{desk:e,view:n,calm:i},n)]}),g(rp,{desk:e})]})}
function ub({desk:e}){let t=[...e.held.value.filter(({facts:e})=>gl(e.value)).map(({name:e})=>Y(`sheet.overdue`,{name:I(e)})),...e.lists.unread.value.map(({nick:e,session:t})=>Y(`notify.reply`,{name:I(r(e,t))}))]
;return g(`p`,{class:`unseen`,"aria-live":`assertive`,children:t.join(` `)})}
function db({desk:e}){let t=({model:e})=>e.outbox.value.some(({state:e,frame:t})=>e===`refused`&&t.kind!==`read`)||e.files?.uploads.value.some(({error:e})=>e)
,n=[...e.conversations.value.values()].filter(n=>!n.isHeld&&n!==e.current.value&&t(n))
;return g(`div`,{class:`rejected`,"aria-live":`assertive`,children:n.map(({session:t,name:n})=>g(F,{small:!0,icon:d,onClick:()=>e.choose(t),children:g(`span`,{class:`cut`,children:Y(`list.rejected`,{name:I(n)})})},t))})}
var fb=2
,pb=({frame:e})=>e.op===`send`||e.op===`note`
;function mb({desk:e}){let{value:t}=e.own
,n=t?.load??0
,r=t?.work?.map(({work:e,weight:t})=>`${I(e)} (${t})`).join(`, `)
,i=[...e.conversations.value.values()].reduce((e,{model:t})=>e+t.outbox.value.filter(pb).length,0)
,a=[...e.board.value?.queues??[]].sort((e,t)=>t.waiting-e.waiting).slice(0,fb)
;return g(z,{children:[t&&g(`span`,{children:[g(`b`,{children:n}),` `,Y(n===t.busy?`status.room`:`status.load`,{capacity:t.capacity??0})]}),r&&g(`span`,{class:`cut`,children:Y(`status.external`,{names:r})}),a.map(({queue:e,waiting:t,longest_since:n})=>g(`span`,{children:[fa(e),`:`,` `,t?Y(`status.line`,{count:t,time:n?sn(ri(n)):``}):Y(`status.nobody`)]},e)),!di.value&&g(z,{children:[i>0&&g(`span`,{children:Y(`status.unsent`,{count:i})}),g(`button`,{type:`button`,class:`keys`,onClick:()=>e.socket.probe(),children:Y(`status.try`)})]}),rd.value&&ef.value!==`off`&&g(`span`,{class:`mute`,children:Y(`status.mute`)})]})}
function hb({desk:e}){let t=e.own.value?.state===`ready`
,n=e.lists.listed.value.length>0||Object.values(om(e)).some(Boolean)
,r=e.board.value?.queues.reduce((e,{waiting:t})=>e+t,0)
,[i]=e.offers.value
;return i?g(`section`,{class:`sheet wide`,"aria-label":Y(`empty.title`),children:g(`div`,{class:`empty`,children:[g(_b,{}),g(`h2`,{children:ul(i,`title.offer`)}),g(`p`,{children:Y(`empty.offer`,{key:X(`accept`)})})]})}):g(`section`,{class:`sheet wide`,"aria-label":Y(`empty.title`),children:g(`div`,{class:`empty`,children:[g(_b,{}),g(`h2`,{children:r?Y(`empty.queued`,{count:r}):Y(n||r===void 0?`empty.some`:`empty.nobody`)}),g(`p`,{children:Y(t?`empty.ready`:`empty.notReady`)}),!t&&e.own.value&&g(F,{primary:!0,onClick:()=>{tf(),e.go(`ready`)
},children:Y(`own.go`)})]})})}
function gb({desk:e,session:t}){let{value:n}=e.visits.reading
,i=n?.problem.value
,a=e.lists.entryOf(t)
,o=a?.readable===!1
,s=i?.code===`session_erased`?`erased`:`gone`
,c=a?r(a.nick,t):Q(`conversation`)
;return g(`section`,{class:`sheet wide`,"aria-label":c,children:[g(`header`,{children:[g(o1,{desk:e}),g(`h2`,{class:`cut`,dir:`auto`,children:c})]}),g(`div`,{class:`empty`,children:[g(`p`,{role:`status`,children:Q(o?`unreadable`:i||!n?s:`loading`)}),o&&g(F,{primary:!0,disabled:e.pulling.value.has(t),onClick:()=>void e.pull(t),children:Q(`take`)})]})]})}
var _b=()=>g(`svg`,{class:`kelp`,viewBox:`0 0 320 190`,width:`320`,height:`190`,"aria-hidden":`true`,children:[g(`path`,{class:`sea`,d:`M20 20c20 0 20 5 40 5s20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5`}),g(`path`,{class:`leaf`,d:`M159 121Q154 110 142 105Q148 117 159 121zM161 109Q172 109 182 98Q168 99 161 109zM163 96Q158 85 145 79Q151 92 163 96zM165 82Q177 81 186 70Q172 72 165 82zM165 67Q159 57 146 53Q154 65 165 67zM164 51Q175 48 182 35Q169 40 164 51zM161 33Q163 22 155 11Q154 25 161 33zM135 127Q126 122 116 127Q126 132 135 127zM125 111Q133 105 134 93Q125 100 125 111zM118 93Q111 85 99 85Q107 94 118 93zM115 73Q126 72 131 61Q120 64 115 73zM117 53Q124 45 121 34Q114 43 117 53zM186 128Q188 119 180 110Q178 122 186 128zM194 114Q204 117 214 109Q202 107 194 114zM199 97Q196 87 185 82Q189 94 199 97zM201 79Q211 78 216 67Q205 70 201 79zM198 60Q202 51 195 42Q192 53 198 60z`}),g(`path`,{class:`rock`,d:`M108 186c-3-15 18-26 50-26 34 0 57 10 54 26z`}),g(`path`,{class:`stem`,d:`M160 150C150 118 176 86 160 30M160 150C128 128 108 92 118 50M160 150C196 130 206 96 198 58`}),g(`path`,{class:`stem`,d:`M160 150C156 160 136 156 126 172M160 150C160 162 148 162 145 178M160 150C164 160 184 156 194 172M160 150C160 162 172 162 175 178M160 150C161 162 159 168 160 180`})]})
,e8=5e3
,t8=n(!1)
,n8=R(()=>!te.value||t8.value||$.value===`open`||$.value===`all`)
,r8=e=>n8.subscribe(()=>i8(e))
;function i8(e){e.state.peek()===`connected`&&e.send({op:`follow`,what:`board`,parts:n8.peek()?[`queues`,`waiting`,`open`]:[`queues`]})
}
var a8
;async function o8(){let{services:e,revision:t}=A.peek()??{}
;if(!e?.some(_e)||t&&t===a8)return;let n=await O(`GET /v1/workbins`,{query:te.peek()?{agents:`none`}:{}}).catch(()=>null)
;n&&([ci.value,a8]=[n.workbins,t])
}
async function s8({socket:e,lists:t,board:n}){let r=te.peek()&&n.peek()!==null
;r&&(i8(e),await f(Math.random()*e8),e.state.peek()!==`connected`)||(await ce(),r||i8(e),await o8(),t.refresh(r?[0]:void 0))
}
function c8(e,t){let n=new Set([...A.peek()?.queues??[],...e.peek()?.queues??[]].map(({queue:e})=>e))
;t.queues.some(({queue:e})=>!n.has(e))&&ce(),e.value=t
}
var l8=50
,u8=({session:e},t)=>({path:{session:e},body:{id:P(),...t}})
,d8=async e=>(await U(`POST /v1/sessions/{session}/pull`,u8(e,e.agent?{from:e.agent}:{})),Q(`done.taken`))
;async function f8({session:e,status:t,agent:n,readable:r}){if(!r||t===`follow_up`)return;let i=await O(`GET /v1/inbox/{session}`,{path:{session:e}})
;if((i.status===`active`||i.inbox&&i.agent)&&i.agent!==n)throw new p8(Q(`failed.taken`,{name:I(j(i.agent??``))}));if(t===`parked`&&(i.status===`waiting`||i.status===`open`))throw new p8(Q(`failed.woken`))}
var p8=class extends Error{}
;async function m8(e,t,n){let r=n?{due:new Date(_r.now()+n).toISOString()}:null
,i=e.status===`parked`?await ox(e):r
;if(!i)return!1;try{return await U(`POST /v1/sessions/{session}/park`,u8(e,{...i,workbin:`agent:${t}`})),!0}catch(t){if(t instanceof ta&&(t.code===`not_async`||e.inbox&&t.code===`no_target`))return!1;throw t}}
var h8=({target:e,label:t},n)=>async r=>{let i=I(t)
;await f8(r);
let a=!r.inbox||r.status===`parked`
;return`agent`in e&&a&&await m8(r,e.agent,n)?Q(r.inbox?`done.assigned`:`done.moved`,{name:i}):(await U(`POST /v1/sessions/{session}/transfer`,u8(r,e)),Q(`agent`in e?r.inbox?`done.assigned`:`done.offered`:`done.transferred`,{name:i}))}
,g8=e=>async t=>(await U(`POST /v1/sessions/{session}/tags`,u8(t,{add:[e]})),Q(`done.tagged`,{name:C(e)}))
;async function _8(e,t){let{seq:n}=await ax(e)
,r={path:{session:e.session},query:{from:Math.max(0,n-l8)}}
,{events:i}=await O(`GET /v1/sessions/{session}/events`,r)
;return(i.find(({at:e})=>Date.parse(e)>t)?.seq??n+1)-1}
async function ex(e,t,n){await f8(e);
let[r,i]=[!!e.inbox,e.seq||await _8(e,t)]
;return await U(`POST /v1/sessions/{session}/conclude`,u8(e,{...n,after:i,...r&&{undoable:r}})),r}
var tx=e=>async(t,n)=>t.status===`follow_up`?(await U(`POST /v1/follow-ups/{session}/dismiss`,{path:{session:t.session}}),Q(`done.dismissed`)):await ex(t,n,e?{disposition:e}:{})?{text:Q(`done.closed`)}:Q((await ax(t).catch(()=>null))?.state===`online`?`done.left`:`done.closed`)
,nx=async(e,t)=>e.status===`follow_up`?tx(``)(e,t):await ex(e,t,{spam:!0})?{text:Q(`done.spam`)}:Q(`done.spam`)
,rx=async e=>{try{await U(`POST /v1/sessions/{session}/pull`,u8(e,{}))
}catch(t){if(!(t instanceof ta&&t.code===`already_closed`))throw t;let n={path:{session:e.session},header:{"Idempotency-Key":P()},body:{}}
,{session:r}=await U(`POST /v1/records/{session}/reopen`,n)
,i=e.agent?{agent:e.agent}:e.queue&&{queue:e.queue}
;i&&e.agent!==pn.peek()?.agent&&await U(`POST /v1/sessions/{session}/transfer`,u8({...e,session:r},i))
}return Q(`done.undone`)}
,ix=e=>async({session:t,seq:n},r)=>e({...await O(`GET /v1/inbox/{session}`,{path:{session:t}}),seq:n},r)
,ax=({session:e})=>O(`GET /v1/sessions/{session}`,{path:{session:e}})
;async function ox(e){let{seq:t}=await ax(e)
,{parked:n}=await O(`GET /v1/records/{session}`,{path:{session:e.session}})
;return n&&Date.parse(n.due)>_r.now()?{after:t,due:n.due,on_due:n.on_due}:null}
function sx(e){let{code:t}=e
;return t===`unread_messages`?Q(`failed.unread`):t===`not_assigned`||t===`not_in_session`?Q(`failed.notYours`):t===`session_closed`||t===`session_stopped`?Q(`failed.ended`):t===`no_target`?Q(`failed.target`):H(e)}
var cx=4
,lx=class{constructor(e){this.selected=n([]),this.results=n([]),this.total=n(0),this.running=Promise.resolve(),this.selectedAt=0,this.seen=new Map,this.rows=e
}
get isRunning(){return this.results.value.length<this.total.value}
clear(){this.selected.value=[],this.isRunning||(this.total.value=0)
}
select(e,t){let[n,r]=[new Set(e),new Set(this.selected.value)]
;r.size===0&&(this.selectedAt=_r.now(),this.seen.clear());
for(let{session:e,seq:t}
of this.rows())n.has(e)&&!r.has(e)&&this.seen.set(e,t);
let i=this.selected.value.filter(e=>!n.has(e))
;this.selected.value=t?[...i,...e]:i
}
run(e,t,n=1){this.results.value=[],this.total.value=e.length;
let r=e.map(e=>({...e,seq:this.seen.get(e.session)??e.seq})).values()
,{selectedAt:i}=this
;return this.seen.clear(),this.selectedAt=_r.now(),this.running=Promise.all(Array.from({length:n},()=>this.runEach(r,e=>t(e,i)))),this.running}
async undo(){this.total.value=Math.min(this.total.value,this.results.value.length+1),await this.running;
let e=this.results.value.filter(({isUndoable:e})=>e).map(({entry:e})=>e)
;e.length>0&&await this.run(e.reverse(),rx,cx)
}
async runEach(e,t){for(let n
 of e){if(!this.isRunning)return;let e=await t(n).then(e=>typeof e==`string`?{entry:n,isDone:!0,text:e}:{entry:n,isDone:!0,...e,isUndoable:!0},e=>({entry:n,isDone:!1,text:e instanceof p8?e.message:un(e,sx)}))
;this.results.value=[...this.results.value,e],e.isDone&&this.select([n.session],!1)
}}
}
;function ux(e,t){if(e.awaitsUploads.peek())return;let n=t=>e.facts.value.phase===`open`&&e.model.outbox.value.some(({frame:e,state:n})=>e.op===`send`&&n===t)
,r=()=>n(`refused`)||!!e.model.files?.uploads.value.some(({error:e})=>e)
,i=()=>!!e.draft(`uploads`).value||!!e.model.files?.uploads.value.length
,a=()=>!r()&&(e.isSending.value||n(`sending`)||i())
,o=()=>{r()?e.trouble.value=Y(`finish.fileFailed`):t()
}
;if(!mt(a)){mt(o);
return}let s=Y(`finish.uploading`)
;e.trouble.value=s,e.awaitsUploads.value=!0;
let c=M(()=>{a()||queueMicrotask(()=>{c(),e.awaitsUploads.value&&(e.awaitsUploads.value=!1,[s,``].includes(e.trouble.value)&&(e.trouble.value=``,o()))
})
})
}
var dx=30
,fx=3e3
,px=5
,mx=[`created`,`message`,`message_edited`,`message_deleted`,`attachment_pending`,`attachment_failed`,`delivery_recorded`,`delivery_status`,`resend_requested`,`queued`,`assigned`,`left`]
,hx=e=>e.type===`notice`?e.kind===`file`||e.kind===`url`:mx.includes(e.type)
,gx=class{constructor(e){this.since=n(null),this.isOutdated=!1,this.isReading=!1,this.read=e
}
async refresh(){if(this.isOutdated=!0,!this.isReading){this.isReading=!0;
for(let e=0
;this.isOutdated&&e<=px;){await new Promise(t=>setTimeout(t,e?fx:dx)),this.isOutdated=!1;
try{this.since.value=await this.read(),e=0
}catch{this.isOutdated=!0,e+=1
}}this.isReading=!1
}}
}
,_x=async e=>(await O(`GET /v1/sessions/{session}`,{path:{session:e}})).waiting_since??null
,e5=[`inbox_changed`,`completing`,`completion_canceled`,`closed`,`parked`,`tags_changed`,`transferred`]
,t5=class{constructor(e,t,r){this.fresh=n(void 0),this.past=n(null),this.dialog=n(null),this.trouble=n(``),this.isSending=n(!1),this.awaitsUploads=n(!1),this.pinned=n(0),this.reportedSeen=0,this.seen=n(0),this.next=pl,this.session=e,this.store=t.store,this.agent=t.agent,this.source=n(r),this.to=n(this.draft(`to`).value?`staff`:`all`),this.to.subscribe(e=>this.draft(`to`).value=e===`staff`?e:``),this.desk=t;
let i=_r.now()
,a=()=>r!==`record`&&!this.next.inbox&&!this.next.isClosed
,o=()=>t.conversations?.peek().has(e)??!0
,s=new gx(async()=>a()&&o()?(t.waitingSince??_x)(e):null)
,c=n=>{r!==`record`&&Date.parse(n.at)>=i&&(e5.includes(n.type)&&t.lists?.refresh(),this.next.phase===`open`||this.next.phase===`wrap-up`)&&(this.source.value=`own`),n.type===`linked`&&n.relation===`merged_from`&&uv(this,n.linked_session,this.next.data),n.type===`created`&&n.reopens&&r!==`record`&&dv(this,n.reopens),lt(n)&&t.rechecks?.soon(e);
let o=n.type===`message_redacted`&&n.field?this.model.eventList:[n]
;this.next=o.reduce((e,n)=>nu(e,n,t.agent),this.next),a()&&hx(n)&&s.refresh()
}
;this.model=r===`record`?_s(e,{onEvent:c}):t.socket.open(e,{serverStarts:r===`assigned`,onEvent:c});
let l=R(()=>this.model.events.value.length?this.next:pl)
;this.facts=R(()=>r===`record`?{...l.value,phase:`reading`,isClosed:!0}:tu(eu(l.value,this.source.value===`visit`),s.since.value)),M(()=>{if(this.facts.value.phase===`done`)for(let e
 of[`finish`,`result`,`park`])this.draft(e).value=``
}),R(()=>!!this.facts.value.inbox&&this.facts.value.mention).subscribe(e=>{e&&!this.draft(`all`).peek()&&(this.to.value=`staff`)
}),sv(this),this.unread=R(()=>this.news().length)
}
get name(){let{nick:e,contact:t}=this.facts.value
;return r(sr(e)||t.name,this.session)}
get isHeld(){let{inbox:e,phase:t}=this.facts.value
;return!e&&t!==`reading`}
get through(){let{value:e}=this.facts
;return _l(e)&&(!e.inbox||e.inbox.assignee===this.agent)?this.session:``}
get hasPendingWrites(){return this.isSending.value||this.draft(`sent`).value||this.draft(`uploads`).value?!0:this.model.outbox.value.some(({frame:e})=>e.kind!==`read`)||!!this.model.files?.uploads.value.length}
draft(e){return oi(this.store,`session.${this.session}.draft.${e}`)}
written(e){return new nv(this.store,`session.${this.session}.draft`,e)}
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
get hasModel(){return st(this.facts.value.service)?.assist_model===!0}
get canPark(){let{value:e}=this.facts
,t=st(e.service)
;return ml(e)&&!!(e.inbox||t?.async||t?.leave_message&&e.data[`system.deferred`])}
park(e={}){this.request({op:`park`,after:this.lastShown,...e})
}
complete({after:e=this.lastShown,with_reply:t,...n}={}){ux(this,()=>{let r=this.facts.peek().inbox&&{undoable:!0,...t&&{with_reply:t}}
;this.request({op:`conclude`,after:e,...r,...n})
})
}
close(){let e=this.lastShown
;ux(this,()=>this.request({op:`close`,after:e}))
}
async readLateEvents(){for(let e
 of await tc(this.session))e.seq>this.lastShown&&this.model.receive({event:e});
this.model.flush()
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
;return!(e?.unread&&e.assignee===this.agent&&!n||t)||r<=this.reportedSeen?!1:(await O(`POST /v1/sessions/{session}/seen`,{path:{session:this.session},body:{id:P(),after:r}}),this.reportedSeen=r,!0)}
open(){this.fresh.value=this.news().at(-1)
}
news(){let{customer:e,read:t,consults:n}=this.facts.value
,r=Math.max(t,this.seen.value)
,{value:i}=this.model.events
,a=[]
;for(let t=i.length-1
;t>=0;--t){let o=i[t]
;if(!o||o.seq<=r)break;let s=n.some(({consult:e})=>e<o.seq)&&o.audience===`staff`
;(o.type===`attachment_pending`||hs(o)!==null&&!(`attachment`in o))&&(o.by===e||s&&!this.model.isMine(o.by))&&a.push(o.seq)
}return a}
}
,n5=[200,1500]
,r5=3e4
,i5=class{constructor(e){this.mine=new e6([{view:`mine`}]),this.assigned=R(()=>this.mine.entries.value.filter(e=>!this.desk.isActive(e.session)&&(e.mentioned||!rh(e)))),this.unread=R(()=>this.assigned.value.filter(e=>ih(e,this.desk.agent))),this.liveRows=n([]),this.viewRows=n([]),this.listed=R(()=>{let e=new Set(this.liveRows.value.map(({session:e})=>e))
;return[...this.liveRows.value,...this.viewRows.value.filter(({session:t})=>!e.has(t))]}),this.readRest=async()=>{},this.revision=n(0),this.refreshes=[],this.chosenRow=0,this.desk=e
}
start(){let e=p3(()=>void this.mine.load(),r5)
,t=this.desk.chosen.subscribe(e=>{let t=this.listed.peek().findIndex(({session:t})=>t===e)
;this.chosenRow=Math.max(0,t)
})
;return()=>{e(),t();
for(let e
 of this.refreshes)clearTimeout(e);
this.mine.cancel()
}}
refresh(e=n5){if(this.desk.only)return;for(let e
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
,a5=2e3
,o5=class{constructor(){this.all=n([]),this.told=new Set
}
add(e){this.told.add(e.reservation);
let t=this.all.value.find(({reservation:t})=>t===e.reservation)
,n=[...this.without(e.reservation),{...e,heard:t?.heard??_r.now()}]
;this.all.value=n.sort((e,t)=>Date.parse(e.deadline)-Date.parse(t.deadline)),setTimeout(()=>this.end(e.reservation),Date.parse(e.deadline)-_r.now()+a5)
}
end(e){this.all.value.some(t=>t.reservation===e)&&(this.all.value=this.without(e))
}
proveAgain(){this.told=new Set,setTimeout(()=>{this.all.value=this.all.value.filter(({reservation:e})=>this.told.has(e))
},a5)
}
without(e){return this.all.value.filter(t=>t.reservation!==e)}
}
,s5=300
;function c5(e){return M(()=>{let{value:t}=e.current
;if(!t||!hu.value||e.socket.state.value!==`connected`)return;t.model.events.value;
let n=setTimeout(async()=>{t.look(),await t.markSeen().catch(()=>!1)&&e.lists.refresh()
},s5)
;return()=>clearTimeout(n)})}
var l5=500
,u5=20
,d5=6e4
,f5=6e5
;async function p5(e){let t={session:e.session}
;try{for(let n=0
,r=0
;n<u5;n+=1){let{events:n,more:i,next:a}=await O(`GET /v1/sessions/{session}/events`,{path:t,query:{from:r,limit:l5,wait:0}})
;if(e instanceof oe&&e.showStored(n.filter(e=>`masked`in e)),!i)break;r=a
}return!1}catch(e){return it(e)}}
var m5=class{constructor(e){this.allAt=Date.now(),this.desk=e
}
start(){let e=this.watchChosenRow()
,t=p3(()=>{this.allFinished(),ot()
},f5)
;return()=>{e(),t()
}}
watchChosenRow(){let{desk:e}=this
,t
;return M(()=>{let[n,r]=[t,e.current.value]
;if(!((t=r?e.lists.entryOf(r.session)?.session:void 0)||!r||r.session!==n||!r.facts.peek().isClosed))for(let e
 of[0,da])setTimeout(()=>void s(r.session),e)
})}
async now(e){let t=this.desk.conversations.peek().get(e)
;t&&t.source.peek()!==`record`&&!_l(t.facts.peek())&&await p5(t.model)&&w(e)
}
soon(e){setTimeout(()=>void this.now(e),da)
}
allFinished(){if(Date.now()-this.allAt<d5)return;this.allAt=Date.now();
for(let e
 of this.desk.order.peek().finished)this.now(e);
let e=this.desk.current.peek()
;e?.source.peek()===`record`?this.desk.visits.load():e&&!e.isHeld&&e.facts.peek().isClosed&&this.now(e.session)
}
}
,h5=6048e5
,g5=3e4
;function _5(e,t){setTimeout(()=>{let n=e.get(`seen`)??{}
,r=Date.now()
;for(let e
 of t())n[e]=r;
for(let t
 of e.keys(`session.`)){let i=t.split(`.`)[1]??``
;n[i]??=r,r-n[i]>h5&&e.remove(t)
}let i=new Set(e.keys(`session.`).map(e=>e.split(`.`)[1]))
;e.set(`seen`,Object.fromEntries(Object.entries(n).filter(([e])=>i.has(e)))),gn()
},g5)
}
var e7=3e3
,t7=class{constructor(e){this.reading=n(null),this.released=new Set,this.idle=new Set,this.desk=e
}
start(){let{desk:e}=this
;for(let t
 of e.store.keys(`session.`)){let[,n,r,i]=t.split(`.`)
;n&&(r===`out`||i===`uploads`)&&e.open(n,`visit`)
}let t=setInterval(()=>this.releaseIdle(),e7)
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
,n=await O(`GET /v1/inbox/{session}`,{path:{session:e}}).catch(t=>{if(t instanceof ta&&t.retryable)throw t;it(t)&&w(e)
})
;t.chosen.peek()!==e||t.only&&!n?.inbox||(n&&n.status!==`closed`&&n.status!==`follow_up`?t.open(e,`visit`):this.showRecord(e,await tc(e)))
}
showRecord(e,t){let{model:n,source:r}=this.desk.open(e,`record`)
;if(r.peek()===`record`){n.thread.seq>0&&n instanceof oe&&n.showStored(t);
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
,n7=10
,r7=3e3
,i7=class{constructor(e,t=null){this.conversations=n(new Map),this.own=n(null),this.wanted=n(null),this.board=n(null),this.trouble=n(``),this.chosen=R(()=>this.only??u.value.open?.toLowerCase()??null),this.current=R(()=>$.value===`contacts`?null:this.conversations.value.get(this.chosen.value??``)??null),this.held=R(()=>[...this.conversations.value.values()].filter(({isHeld:e})=>e)),this.offered=new o5,this.offers=this.offered.all,this.lists=new i5(this),this.bulk=new lx(()=>this.lists.listed.peek()),this.visits=new t7(this),this.newMessage=n(null),this.pulling=n(new Set),this.since=Date.now(),this.rechecks=new m5(this),this.ends=[],this.chosenFrom=!1,this.only=t,this.agent=e.agent,this.store=new _t(`localStorage`,`holdfast.desk.${e.agent}.`),this.tab=new _t(`sessionStorage`,`holdfast.desk.${e.agent}.`),this.socket=new ge(e,{store:this.store,onFrame:e=>this.receive(e),onConnect:()=>this.onConnect()}),this.order=o6(()=>a6(this.held.value.map(({session:e,facts:t})=>({session:e,facts:t.value}))));
for(let e
 of this.tab.get(`finished`)??[])this.open(e,`own`);
this.ends.push(M(()=>this.keepFinished(this.order.value.finished)),c5(this),S(e=>this.closeErased(e)),hu.subscribe(e=>void(e&&this.rechecks.allFinished())),M(()=>{hu.value&&mt(()=>this.current.value?.unread.value&&this.current.value.open())
}))
}
start(){this.ends.push(this.visits.start(),this.rechecks.start(),r8(this.socket)),this.socket.start(),this.only||this.ends.push(this.lists.start()),this.ends.push(this.chosen.subscribe(e=>void(e&&ce()))),_5(this.store,()=>this.conversations.value.keys())
}
stop(){for(let e
 of this.ends)e();
this.socket.stop()
}
time(){return _r.now()}
get isSettled(){return Date.now()-this.since>r7}
get isServing(){let{value:e}=this.own
;return e?.state!==`not_ready`||e.busy>0||this.wanted.value===`ready`}
get wantsToWrite(){return this.chosenFrom!==!1&&(this.chosenFrom===_u||document.activeElement===document.body)}
choose(e,t=!0){this.chosenFrom=t&&!_p()&&_u;
let n=this.current.peek()
;ft(()=>{let n={open:e??``,...t&&{item:``},...t&&$.peek()===`contacts`&&{view:``}}
;this.only||N(n,{step:t&&e!==this.chosen.peek()}),this.current.value?.open()
}),n&&n.session!==e&&this.closeIfParked(n),e&&t&&this.rechecks.now(e)
}
isActive(e){let t=this.conversations.value.get(e)
;return!!t?.isHeld&&_l(t.facts.value)}
async pull(e,t){if(this.pulling.value.has(e))return;this.pulling.value=new Set(this.pulling.value).add(e);
let n=this.chosen.peek()
;try{await U(`POST /v1/sessions/{session}/pull`,{path:{session:e},body:{id:P(),...t&&{from:t}}}),this.showAssigned(e,n)
}catch(e){this.trouble.value=un(e)
}finally{this.pulling.value=new Set([...this.pulling.value].filter(t=>t!==e)),this.lists.refresh()
}}
showAssigned(e,t=this.chosen.peek()){this.open(e,`own`),t===this.chosen.peek()&&this.choose(e),this.lists.refresh()
}
chooseLiveChat(e=t6.flatMap(e=>this.order.value[e])[0]){e&&!this.chosen.value&&$.value===`mine`&&!_p()&&this.choose(e,!1)
}
accept({reservation:e,session:t}){this.offered.end(e);
let{model:n}=this.open(t,`assigned`)
;this.choose(t),n.thread.post({op:`accept`,reservation:e,id:`accept-${e}`})
}
decline({reservation:e,session:t}){this.socket.send({op:`decline`,session:t,reservation:e,id:`decline-${e}`})&&this.offered.end(e)
}
async go(e,t=``){let n={id:P(),state:e,...t?{reason:t}:{}}
;this.wanted.value=e;
try{await U(`POST /v1/agents/me/state`,{body:n})
}catch(e){e instanceof ta&&(this.trouble.value=H(e.details))
}finally{this.wanted.value=null
}}
close(e,t=!1){let n=new Map(this.conversations.value)
;n.get(e)?.source.peek()===`record`&&n.get(e)?.model.dispose(),n.delete(e),ft(()=>{this.conversations.value=n,this.chosen.value!==e||t||(this.choose(null,!1),this.chooseLiveChat())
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
let r=new t5(e,this,t)
;return this.conversations.value=new Map(this.conversations.value).set(e,r),t===`assigned`&&this.watchRefusal(r),r}
watchRefusal({session:e,model:t}){let n=M(()=>{let r=t.outbox.value.find(({frame:e,state:t})=>e.op===`accept`&&t===`refused`)
;(t.events.value.length!==0||r)&&queueMicrotask(()=>{n(),r&&(this.trouble.value=H(r.refusal??{}),t.withdraw(r),t.events.value.length===0&&this.close(e))
})
})
}
onConnect(){this.since=Date.now(),this.offered.proveAgain(),s8(this);
let e=new Set(this.conversations.value.keys())
;setTimeout(()=>this.settle(e),r7)
}
settle(e){if(this.socket.state.value===`connected`){for(let{session:t,model:n}
of this.held.value)e.has(t)&&n.thread.seq===0&&n.thread.outbox.length===0&&this.close(t);
this.chooseLiveChat()
}}
receive(e){if((e.alert||e.agent&&e.agent.busy!==this.own.value?.busy)&&this.lists.refresh(),e.offer)this.offered.add(e.offer);
else if(e.offer_ended)this.offered.end(e.offer_ended.reservation);
else if(e.agent)this.own.value=e.agent;
else if(e.board)c8(this.board,e.board);
else if(e.event&&e.session){if(this.visits.released.has(e.session)&&e.event.seq>1)return;let t=this.open(e.session,`assigned`)
;this.chooseLiveChat(e.session),t.model.receive(e)
}}
keepFinished(e){this.tab.set(`finished`,e.slice(0,n7));
for(let t
 of e.slice(n7))t!==this.chosen.peek()&&queueMicrotask(()=>this.close(t))
}
}
;function a7(){let e=pn.value?.agent
,{value:t}=o3
,n=dn(()=>pn.value?new i7(pn.value,t):null,[e,t])
;return K(()=>{if(!n)return;n.start(),!t&&ni.get(`push`)&&L(async()=>{let{resumePush:e}=await import(`./preferences-push.js`)
;return{resumePush:e}},__vite__mapDeps([46,42,1,2]),import.meta.url).then(({resumePush:e})=>e());
let e=t?void 0:nf(n)
;return()=>{e?.(),n.stop()
}},[n]),n?t?g(s3,{desk:n,session:t},t):g(o7,{desk:n},e):g(re,{})}
function o7({desk:e}){let t=W(null)
,n=W(!1)
,r=W(null)
,i=W(!1)
,{value:a}=e.current
,{value:o}=e.chosen
,s=$.value===`contacts`
,c=se(()=>$.value===`all`&&!!u.value.item).value
,l=!o&&!c&&!s
,d=dn(()=>({showCommands:()=>t.value=t.value?null:c4(e,d),showKeys:()=>n.value=!0,showPerson:e=>i.value=e??!i.value}),[e])
,f=se(()=>te.value&&!!e.board.value?.waiting.length).value
;ie(()=>{t8.value=t.value!==null
}),K(()=>{f&&t.peek()&&(t.value=c4(e,d))
},[f]),K(()=>{let t=t=>{let n=t.target
,r=n.matches(`input, textarea, select, [contenteditable]`)
,a=t.defaultPrevented||t.isComposing?null:cl(t)
;if(!a||a.name===`keys`&&r)return;let o=document.querySelector(`dialog[open], :popover-open`)!==null
,s=a.name===`finish`&&n.closest(`form.conclude`)
;(!o||a.name===`commands`||s)&&(a.name===`write`&&(i.value=!1),p4(a,e,d)&&t.preventDefault())
}
;return window.addEventListener(`keydown`,t),()=>window.removeEventListener(`keydown`,t)},[e]);
let p=G(null)
;return rr(()=>{i.value=!1,!o&&document.activeElement===document.body&&p.current?.focus(),p.current=document.querySelector(`.line[data-session="${CSS.escape(o??``)}"]`),p.current?.scrollIntoView({block:`nearest`})
},[o]),K(()=>{ha.peek()&&o&&(e.visits.load(),e.lists.refresh(),e.rechecks.now(o))
},[ha.value]),g(dt,{page:s?`contacts`:`inbox`,socket:e.socket,status:g(mb,{desk:e}),isServing:e.isServing,onKeys:d.showKeys,class:s||l?`desk`:`desk full-width`,children:[g(`main`,{class:l?`shows-list`:``,children:[g(lb,{desk:e,onCommands:d.showCommands}),c?g(lp,{}):s?g(fp,{opened:r}):a?g(`div`,{class:`panel`,"data-phase":a.facts.value.phase,"data-session":a.session,children:[g(d2,{desk:e,one:a,onPerson:()=>d.showPerson()}),g(i3,{desk:e,one:a,isOpen:i.value,onClose:()=>i.value=!1})]},a.session):o?g(gb,{desk:e,session:o}):g(hb,{desk:e}),g(h4,{desk:e})]}),t.value&&g(ep,{all:t.value,customer:a?.name??``,onContact:e=>{e.contact_id===a?.facts.value.link?.contact_id?d.showPerson(!0):r.value=e
},onClose:()=>t.value=null}),r.value&&g(hc,{summary:r.value,conversation:a&&e.isActive(a.session)?{session:a.session,name:a.name}:void 0,actions:g(no,{recipient:{name:r.value.names[0]??``,identifiers:r.value.identifiers},onOpen:t=>{r.value=null,e.newMessage.value=t
}}),onOpen:({session:t})=>{r.value=null,e.choose(t)
},onClose:()=>r.value=null}),e.newMessage.value&&g(hf,{desk:e,recipient:e.newMessage.value}),n.value&&g(_f,{onClose:()=>n.value=!1})]})}
var s7=520
;function c7({height:e,scale:t}){let n=_p()&&e*t<s7
;document.body.classList.toggle(`short`,n),document.body.style.setProperty(`--visible-height`,n?`${e*t}px`:null),n&&t===1&&scrollTo(0,0)
}
function l7(){let e=window.visualViewport
;if(e){c7(e);
for(let t
 of[`resize`,`scroll`])e.addEventListener(t,()=>c7(e))
}navigator.serviceWorker?.addEventListener(`message`,({data:e})=>N({...em(`mine`),open:e.open},{step:!0}))
}
export{lh as A,Q as B,nv as C,r_ as D,n_ as E,dm as F,sl as G,tl as H,cm as I,Y as K,_p as L,ch as M,dh as N,i_ as O,hm as P,em as R,av as S,g1 as T,al as U,nl as V,X as W,iy as _,tx as a,ry as b,d8 as c,i2 as d,my as f,ny as g,cy as h,h8 as i,uh as j,rg as k,c3 as l,fy as m,a7 as n,nx as o,dy as p,g8 as r,ix as s,l7 as t,p3 as u,ey as v,ev as w,gv as x,_v as y,$ as z};