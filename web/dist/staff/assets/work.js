const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./collaboration-InviteDialog.js`,`./shared.js`,`./shared.css`,`./assist-assist.js`,`./channels.js`,`./talk.js`,`./macros.js`,`./talk.css`,`./channels.css`,`./assist.css`,`./actions-actions.js`,`./Values.js`,`./Values.css`,`./RunDetails.js`,`./ArgumentFields.js`,`./email-email.js`,`./Recipients.js`,`./Recipients.css`,`./commands-KeyList.js`,`./palette.css`,`./commands-Palette.js`,`./contacts.js`,`./labels.js`,`./contacts.css`,`./parking-ParkDialog.js`,`./list-AwayDialog.js`,`./inbox-BulkActions.js`,`./inbox.css`,`./followUps-Reply.js`,`./Reply.css`,`./corrections-AfterClose.js`,`./corrections.css`,`./corrections-MergeDialog.js`,`./routing-Routing.js`,`./Routing.js`,`./Routing.css`,`./search-search.js`,`./search.css`,`./inbox-Directory.js`,`./side-Earlier.js`,`./preferences-SavedViews.js`,`./i18n2.js`,`./preferences-Notifications.js`,`./push.js`,`./Notifications.css`,`./review-Review.js`,`./Review.css`,`./preferences-push.js`]))=>i.map(i=>d[i])
;import{$ as e,$r as t,A as n,An as r,At as i,B as a,Bn as o,C as s,Cn as c,Cr as l,D as u,Dt as d,E as f,En as p,Er as m,Et as h,F as g,Fn as _,Ft as v,G as y,Gn as b,Gr as x,H as S,Hn as C,Ht as w,I as T,In as E,J as ee,Jn as D,Jt as te,K as ne,Kn as re,Kr as O,Ln as k,Mn as ie,Mr as ae,Mt as oe,Nn as se,Nr as ce,Nt as le,O as ue,On as A,Ot as de,P as fe,Pn as j,Pr as M,Qr as pe,R as me,Rn as he,Rr as ge,Rt as _e,S as N,Sn as et,T as tt,Tn as nt,Tr as rt,Tt as P,U as it,Un as at,Ur as ot,V as st,Vn as ct,Vt as lt,W as ut,Wn as dt,Wr as F,Wt as ft,X as pt,Xn as mt,Xr as I,Y as ht,Yn as gt,Yr as _t,Zn as L,Zr as en,_ as tn,_n as nn,_r as rn,an,ar as R,at as z,b as on,bn as sn,br as cn,ct as ln,di as B,dn as un,dr as dn,dt as fn,ei as V,en as pn,et as mn,fn as hn,fr as gn,ft as _n,g as er,gr as tr,h as nr,hr as rr,in as ir,it as ar,j as or,jt as sr,k as H,kn as cr,kt as lr,ln as ur,lr as dr,lt as U,mn as fr,mr as pr,mt as mr,ni as W,nn as hr,nr as G,nt as gr,oi as _r,ot as ei,p as ti,pn as ni,pr as ri,pt as ii,qt as ai,ri as oi,rn as si,rr as ci,rt as li,si as ui,sr as di,ti as K,tn as fi,tt as pi,ui as q,un as mi,ut as hi,v as gi,vn as _i,vt as ea,w as ta,wn as na,wt as ra,x as ia,xn as aa,xr as oa,y as sa,yn as ca,z as la,zn as ua,zr as da,zt as J}from"./shared.js";import{B as fa,C as pa,D as ma,F as ha,H as ga,J as _a,K as eo,M as to,O as no,P as ro,S as io,T as ao,V as oo,i as so,it as co,n as lo,nt as uo,o as fo,ot as po,q as mo,rt as ho,s as go,st as _o,t as es,w as ts,x as ns,y as rs}from"./channels.js";import{A as is,C as as,E as os,F as ss,I as cs,N as ls,O as us,P as ds,S as fs,T as ps,b as ms,i as hs,l as gs,n as _s,o as ec,r as tc,s as nc,t as rc,v as ic,w as ac,x as oc,y as sc}from"./talk.js";import{i as cc,n as lc,r as uc,t as dc}from"./macros.js";import{d as fc,f as pc,i as mc,n as hc,r as gc}from"./contacts.js";var Y=x({"title.calm":`Holdfast Inbox`,"title.offer":`{name} is waiting`,"title.unread":`({count}) Holdfast Inbox`,"notify.reply":`New message: {name}`,"notify.offer":`{name} is waiting for you`,"own.ready":`Available`,"own.notReady":`Unavailable`,"own.unsure":`{state} (not confirmed)`,"own.go":`Set to Available`,"own.rest":`Set to Unavailable`,"own.toggle":`Toggle availability`,"own.menu":`Set status`,"away.go":`Away until…`,"away.title":`Absence`,"away.hint":`Your conversations stay yours. Until you return, the team sees at once those that need a reply.`,"away.day":`First day back`,"away.save":`Save`,"away.end":`I am back`,"own.notifications":`Notifications…`,"own.signOut":`Sign out`,"reason.break":`Break`,"reason.lunch":`Lunch`,"reason.after":`After-call work`,"reason.training":`Training`,"sound.off":`Sound: off`,"sound.low":`Sound: low`,"sound.full":`Sound: on`,"offer.title":`Offers`,"offer.left":`seconds left`,"offer.waits":`Wait time {time}.`,"offer.before":`Previously offered to {names}.`,"offer.afterwards":`The chat has ended and needs follow-up.`,"offer.accept":`Accept`,"offer.decline":`Decline`,"offer.acceptWhom":`Accept {name}`,"offer.declineWhom":`Decline {name}`,"list.title":`Conversations`,"list.waiting":`Live: needs reply`,"list.answered":`Live: replied`,"list.filing":`Wrap-up`,"list.finished":`Completed`,"line.writes":`Typing…`,"line.taking":`Connecting…`,"line.draft":`Draft:`,"line.unread":{one:`unread message`,other:`unread messages`},"sheet.title":`Conversation with {name}`,"sheet.back":{one:`Back to list, {count} waiting`,other:`Back to list, {count} waiting`},"sheet.closes":`This chat is inactive and will close in {time} unless a message is sent.`,"sheet.leftMessage":`Left a message`,"sheet.awayEmail":`{name} is away and will get your reply by email, at {email}.`,"sheet.away":`{name} is away and will see your messages on return.`,"lost.since":`Offline since {time}.`,"lost.writeOn":`You can keep typing. Messages are sent when the connection is restored.`,"pending.anyway":`Send anyway`,"pending.again":`Retry`,"pending.back":`Cancel sending`,"write.to":`Message type`,"write.toCustomer":`Reply to {name}`,"write.toColleagues":`Internal note`,"write.unseen":`Not visible to {name}`,"write.whisper":`Add note`,"write.forwardUndone":`Your draft is back under Forward by email in the original conversation.`,"write.lostFile":`The browser no longer has {file}. Attach it again.`,"write.whisperHint":`Write an internal note`,"write.how":`{key}: internal note`,"write.back":`{key}: reply to customer`,"responses.open":`Responses`,"responses.title":`Responses`,"responses.seen":`Preview for {name}`,"responses.noFile":`Remove attachment`,"responses.take":`insert`,"responses.none":`No matching responses. Press Enter to send the text as typed.`,"choices.open":`Add quick replies`,"choices.lines":`Quick replies, one per line`,"choices.drop":`Remove quick replies`,"transfer.go":`Transfer`,"transfer.long":`Transfer to a queue or agent`,"transfer.to":`Queue or agent`,"transfer.kind":`Transfer to`,"transfer.queue":`Queue`,"transfer.colleague":`Agent`,"transfer.name":`Name`,"transfer.agentAway":`{name} cannot accept now. The customer will wait, or get another agent.`,"transfer.queueAway":`Nobody in this queue can accept now. The customer will wait.`,"transfer.note":`Transfer note`,"transfer.unknown":`No queue or agent is named {name}. Choose one of: {names}.`,"more.title":`More`,"more.close":`End chat and start wrap-up`,"more.leave":`Return to queue`,"more.leaveCoaching":`Leave conversation`,"done.taking":`Connecting to {name}…`,"done.file":`The chat has ended. Choose an outcome and complete it.`,"done.done":`Completed.`,"done.as":`Completed: {result}.`,"done.next":`Next: {name}`,"done.close":`Dismiss`,"person.title":`Customer`,"person.long":`Show customer details and history`,"person.close":`Close`,"person.proved":`Verified: {identity}`,"person.said":`Unverified`,"earlier.title":`Previous conversations`,"earlier.all":`Show all {count}`,"past.title":`Previous conversation: {service}, {day}`,"past.back":`Back to current conversation`,"past.loads":`Loading conversation…`,"notes.later":`Cancel`,"people.title":`Participants`,"people.you":`You`,"people.away":`Away`,"people.writes":`Typing`,"people.watches":`Monitoring`,"people.coaches":`Coaching`,"people.bot":`Bot`,"people.youAnswer":`Agent`,"people.answers":`Agent`,"finish.long":`Complete with an outcome`,"finish.result":`Outcome`,"finish.note":`Closing note`,"finish.go":`Complete`,"finish.unknown":`No outcome is named {name}. Choose one of: {names}.`,"embedded.notYours":`This conversation appears here when it is offered or assigned to you.`,"empty.title":`No open conversations`,"empty.nobody":`No customers waiting`,"empty.queued":{one:`{count} live chat in the queue`,other:`{count} live chats in the queue`},"empty.offer":`Select Accept or press {key}.`,"empty.some":`No conversation selected`,"empty.ready":`You are available. A sound plays when a live chat is offered to you.`,"empty.notReady":`You are unavailable, so no live chats are offered to you.`,"status.room":`of {capacity} live chats`,"status.line":{one:`{count} in queue, waiting {time}`,other:`{count} in queue, longest wait {time}`},"status.nobody":`0 in queue`,"status.unsent":{one:`{count} unsent message`,other:`{count} unsent messages`},"status.try":`Reconnect now`,"status.mute":`Click anywhere to enable sound`,"trouble.close":`Close`,"commands.title":`Commands`,"commands.find":`Search commands and conversations`,"commands.here":`Conversation with {name}`,"commands.self":`You`,"commands.others":`Conversations`,"commands.none":`No matches`,"commands.choose":`select`,"commands.do":`run`,"keys.title":`Keyboard shortcuts`,"keys.accept":`Accept offer`,"keys.decline":`Decline offer`,"keys.next":`Next conversation`,"keys.previous":`Previous conversation`,"keys.nth":`Go to conversation 1 to 9`,"keys.part":`Move between panels`,"keys.write":`Focus the message box`,"keys.change":`{command}, {key}: change shortcut`,"keys.press":`Press keys`,"keys.how":`To change a shortcut, select it and press the new keys. Escape restores the default.`,"keys.taken":`{key} is already in use.`,"keys.bare":`{key} is needed for typing. Combine it with Ctrl or Alt.`,"keys.close":`Close`,"reason.noAnswer":`No answer`,"own.noAnswer":`You are now unavailable because of missed offers.`,"status.load":`of {capacity} capacity in use`,"status.external":`External work: {names}`,"person.verified":`Verified`,"person.previous":`Last agent`,"commands.findContacts":`Search commands, conversations and contacts`,"commands.contacts":`Contacts`,"why.title":`Why me:`,"why.preferred":`You are this customer's preferred agent.`,"why.only":`You are the only eligible agent.`,"why.first":`Best match of {count} eligible agents, idle for {idle}.`,"why.skills":`Skills: {skills}.`,"why.expanded":`Routing was expanded to tier {tier}.`,"offer.consult":`{name} asks for a consult`,"offer.conference":`{name} invites you to a conference`,"offer.colleague":`A colleague`,"pull.takeWhom":`Take {name}`,"invite.go":`Invite`,"invite.long":`Invite a colleague`,"invite.find":`Search by name, skill or queue`,"invite.whom":`Colleague or queue`,"invite.load":`load {load} of {capacity}`,"invite.available":`{count} available`,"invite.signedOut":`Signed out`,"invite.mode":`Type`,"invite.consult":`Consult`,"invite.consultHint":`Hidden from {name}. The colleague writes only internal notes.`,"invite.conference":`Conference`,"invite.conferenceHint":`The colleague joins visibly and can write to {name}.`,"invite.note":`Note for the colleague`,"invite.notSignedIn":`This colleague is not signed in.`,"invite.atCapacity":`This colleague does not have enough free capacity.`,"people.consult":`Consulting`,"people.conference":`In conference`,"people.invited.consult":`Asked to consult`,"people.invited.conference":`Invited to conference`,"colleague.conference":`Add to conference`,"colleague.conferenceWhom":`Add {name} to the conference`,"colleague.transfer":`Transfer`,"colleague.transferWhom":`Transfer to {name}`,"colleague.remove":`Remove`,"colleague.removeWhom":`Remove {name}`,"colleague.cancelWhom":`Cancel the invitation to {name}`,"colleague.leave.consult":`Leave consult`,"colleague.leave.conference":`Leave conference`,"transfer.step":`Flow step`,"transfer.toOrStep":`Queue, agent or flow step`,"transfer.return":`Offer the conversation to me afterwards`,"park.go":`Snooze`,"park.long":`Snooze this conversation`,"park.hint":`Until the customer writes, or until:`,"park.until":`Snooze until {due}`,"park.options":`More options`,"park.due":`Until`,"park.workbin":`Keep for`,"park.onDue":`If the customer has not written by then`,"park.route":`Open it again`,"park.close":`Complete it`,"park.note":`Note for the next agent`,"park.send":`Send and snooze`,"done.parked":`Snoozed until {due}.`,"followUp.unanswered":`Not answered`,"followUp.action":`Check action`,"followUp.undelivered":`Not delivered`,"followUp.text":`Your reply`,"followUp.send":`Send reply`,"followUp.dismiss":`Dismiss`,"followUp.close":`Close`,"followUp.gone":`A colleague has already replied to this conversation or dismissed it.`,"followUp.channel":`Your reply starts a new conversation on the customer's channel.`,"followUp.email":`The customer gets your reply by email and in the chat window.`,"followUp.template":`The reply window has closed. You can only send an approved template.`,"followUp.no_email_address":`There is no email address to write to. The customer sees your reply only if they return to the chat.`,"followUp.no_public_url":`This service sends no email without a public URL. The customer sees your reply only if they return to the chat.`,"followUp.no_mail_server":`Email is not set up. The customer sees your reply only if they return to the chat.`,"followUp.email_bounced":`The email address was rejected. The customer sees your reply only if they return to the chat.`,"followUp.email_failed":`The last email could not be sent. If your reply fails too, the conversation is listed again.`,"followUp.session_open":`A later conversation with this customer is open. Reply there.`,"followUp.unconfigured":`The customer cannot be reached: the channel no longer exists, or the unit has no service.`,"followUp.opted_out":`The customer cannot be reached: they have opted out of messages on this channel.`,"followUp.blocked":`The customer cannot be reached while they are blocked.`,"followUp.reply_window_closed":`The customer cannot be reached: the reply window has closed, and the channel has no template.`,"workbin.resume":`Resume`,"workbin.resumeWhom":`Resume {name}`,"thread.title":`Earlier in this thread`,"tags.title":`Conversation tags`,"tags.add":`Add tag`,"line.overdue":`Overdue`,"sheet.overdue":`The reply to {name} is overdue.`,"list.compose":`Start a conversation`,"list.rejected":`Not saved: {name}`,"done.why":`Why?`,"done.whyLong":`Routing details`,"done.coach":`Monitor or coach`,"finish.spam":`Mark as spam`,"finish.noReply":`No reply needed`,"finish.send":`Send and complete`,"assign.go":`Assign`,"assign.title":`Assign this conversation`,"assign.me":`Assign to me`,"assign.find":`Find a colleague or team`,"assign.queue":`Team, unassigned`,"mention.title":`Colleagues`,"mention.hint":`Write an internal note. Type @ to notify a colleague.`,"mention.notifies":`Notifies {names}`,"sheet.replying":{one:`{names} is replying…`,other:`{names} are replying…`},"sheet.replyDue":`Reply by {due}`},{de:()=>F(()=>import(`./desk-de.js`),[],import.meta.url)})
,_c={commands:`Ctrl K`,keys:`?`,accept:`Alt A`,decline:`Alt N`,ready:`Alt R`,next:`Alt ↓`,previous:`Alt ↑`,nth:`Alt 1…9`,whisper:`Alt W`,transfer:`Alt T`,person:`Alt P`,finish:`Ctrl E`,part:`F6`,write:`Esc`,invite:`Alt I`,tag:`Alt G`,park:`Alt L`,sendAndPark:`Ctrl Enter`,sendAndComplete:`Ctrl Shift Enter`}
,el=[`keys`,`nth`,`part`,`write`,`sendAndPark`,`sendAndComplete`]
,tl=new cn(`localStorage`,`holdfast.desk.`)
,nl=W(tl.get(`keys`)??{})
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
function sl({tier:e,eligible:t,idle_s:n,levels:r}){if(e===0)return Y(`why.preferred`);let i=re(r)
;return[t>1?Y(`why.first`,{count:t,idle:ln(n)}):Y(`why.only`),i&&Y(`why.skills`,{skills:i}),e>1&&Y(`why.expanded`,{tier:e})].filter(Boolean).join(` `)}
function cl({mode:e,from:t,nick:r,session:i},a){if(e)return Y(`offer.${e}`,{name:t?O(A(t)):Y(`offer.colleague`)});let o=n(r,i)
;return Y(a,{name:a===`title.offer`?o:O(o)})}
function ll({offer:e,rings:t,onAccept:r,onDecline:i}){let{nick:a,service:o,queue:s,since:c,afterwards:l,agents:u=[],deadline:d,heard:f,mode:m,reasons:h,channel:g}=e
,_=e.note||e.summary||e.first
,v=Date.parse(d)
,y=Math.max(0,Math.ceil((v-z.value)/1e3))
,x=n(a,e.session)
,S=[o&&b(o),C(s)].filter((e,t,n)=>e&&n.indexOf(e)===t)
,w=u.map(A).join(`, `)
,T=p(`span`,{class:`left`,children:[y,p(`span`,{class:`unseen`,children:[` `,Y(`offer.left`)]})]})
,E=p(`div`,{class:`tide`,style:{"--t":(v-z.value)/Math.max(1,v-f)}})
;return t?p(`li`,{class:`offer rings ${m||h?`explained`:``}`,"data-reservation":e.reservation,children:[p(`div`,{class:`row`,children:[p(`div`,{class:`grow`,children:[p(`b`,{dir:`auto`,children:x}),p(`p`,{class:`row small-text soft`,children:[g?p(po,{channel:g}):p(na,{size:`small`}),p(`span`,{class:`cut`,children:S.join(`, `)})]})]}),T]}),m&&p(`b`,{children:cl(e,`title.offer`)}),_&&p(`p`,{class:`first`,dir:`auto`,title:_,children:_}),l&&p(`p`,{class:`small-text`,children:Y(`offer.afterwards`)}),!l&&!m&&(c||w)&&p(`p`,{class:`small-text soft`,children:[c&&Y(`offer.waits`,{time:ln(ei(c))}),` `,w&&Y(`offer.before`,{names:O(w)})]}),h&&!m&&p(`p`,{class:`small-text soft why-me`,children:[p(`b`,{children:Y(`why.title`)}),` `,sl(h)]}),p(`div`,{class:`row`,children:[p(P,{primary:!0,class:`grow`,onClick:r,children:[Y(`offer.accept`),` `,p(`kbd`,{children:X(`accept`)})]}),p(P,{onClick:i,children:Y(`offer.decline`)})]}),E]}):p(`li`,{class:`offer brief`,"data-reservation":e.reservation,children:[p(`b`,{class:`cut grow`,dir:`auto`,title:[S.join(`, `),_].filter(Boolean).join(`
`),children:m?`${Y(`invite.${m}`)}: ${x}`:x}),p(po,{channel:g,bare:!0}),T,p(P,{small:!0,"aria-label":Y(`offer.acceptWhom`,{name:x}),onClick:r,children:Y(`offer.accept`)}),p(P,{bare:!0,small:!0,iconLabel:Y(`offer.declineWhom`,{name:x}),icon:J,onClick:i}),E]})}
function ul(e,t,n){let r=e=>({consults:e,invitedAs:e.findLast(({agent:e})=>e===n)?.mode??null})
;switch(t.type){case`identified`:return{link:t};case`consult_requested`:return r([...e.consults,{consult:t.seq,mode:t.mode,target:t.target,agent:``}]);case`consult_offered`:case`consult_offer_ended`:return{};case`consult_accepted`:return r(e.consults.map(e=>e.consult===t.consult?{...e,agent:t.agent}:e));case`consult_ended`:return r(e.consults.filter(({consult:e})=>e!==t.consult));case`parked`:return{parked:t,overdue:null};case`unparked`:return{parked:null};case`inbox_changed`:return t.why===`routed`?{inbox:null}:{inbox:t,...t.state===`open`&&{parked:null},...!t.waiting_since&&{overdue:null}};case`seen`:return t.agent===n&&t.through>=e.mention?{mention:0}:{};case`completing`:return{completing:t};case`completion_canceled`:return{completing:null};case`linked`:return t.relation===`merged_into`?{mergedInto:t.linked_session}:{};case`tags_changed`:return t.of===`contact`?{}:{tags:[...new Set([...e.tags,...t.added])].filter(e=>!t.removed.includes(e))};case`rule_applied`:case`action`:case`follow_up_resolved`:return{};case`reply_deadline_missed`:return{overdue:t.kind}}}
var dl={link:null,consults:[],invitedAs:null,parked:null,inbox:null,completing:null,mergedInto:``,mention:0,wasMentioned:!1,tags:[],overdue:null,phase:`taking`,isClosed:!1,service:``,channel:``,queue:``,unit:``,thread:``,assigned:``,customer:0,nick:``,contact:{},data:{},email:null,identity:``,me:0,audience:`all`,here:new Map,since:null,last:null,read:0,disposition:``,closesAt:null,doneAt:``}
,fl=({phase:e,audience:t,invitedAs:n})=>e===`open`&&t===`all`&&!n
,pl=({inbox:e,isClosed:t})=>e?.why===`with_bot`&&!t
,ml=e=>e.overdue!==null&&fl(e)
,hl=({phase:e})=>e!==`done`&&e!==`reading`
;function gl(e,t){return e.inbox?{...e,phase:e.isClosed||e.completing?`done`:`open`,audience:`all`,invitedAs:null}:t&&(e.phase===`taking`||e.phase===`done`)?{...e,phase:`reading`}:e}
function _l(e,t){if(e.invitedAs===`consult`)return e;let n=e.inbox?e.inbox.waiting_since??null:t
;return{...e,since:e.isClosed||e.parked||!hl(e)?null:n}}
function eu(e,t,n){switch(t.type){case`created`:{let{service:e,channel:n=``,contact:r={},data:i={},identity:a=``,unit:o=``,thread:s=``}=t
;return{...dl,service:e,channel:n,unit:o,thread:s,contact:r,data:i,identity:a}}case`joined`:return ou(e,t.party,n);case`left`:return su(e,t,n);case`away`:case`back`:return{...e,here:du(e.here,t.party,{away:t.type===`away`})};case`message`:return cu(e,t);case`notice`:return uu(e,t);case`attachment_pending`:return cu(e,{...t,type:`message`,text:t.name??``});case`message_edited`:return nu(e,t.of,t.text,t.seq);case`message_deleted`:return nu(e,t.of,``);case`message_redacted`:return t.field?e:ru(e,t);case`reaction`:return t.emoji?{...e,last:{seq:t.seq,text:t.emoji,at:t.at,by:t.by??0}}:e;case`data`:return{...e,data:fu(e.data,t.set,t.removed)};case`delivery_target_added`:return t.kind===`email`?{...e,email:{target:t.target,address:t.address??``}}:e;case`delivery_target_removed`:return t.target===e.email?.target?{...e,email:null}:e;case`note`:return t.mentions?.includes(n)?{...e,mention:t.seq,wasMentioned:!0}:e;case`transferred`:return e.inbox&&`step`in t.to?tu({...e,inbox:null,parked:null},t.at):e;case`idle_alert`:return{...e,closesAt:t.closes_at};case`queued`:return{...e,queue:t.queue};case`assigned`:return iu(e,t,n);case`disposition`:return{...e,disposition:t.code};case`closed`:{let t=e.phase===`open`?`wrap-up`:e.phase
;return{...e,isClosed:!0,phase:t,since:null,closesAt:null,parked:null,overdue:null,completing:null}}case`concluded`:{let r=t.agent===e.assigned?{...e,assigned:``}:e
;return t.agent===n?tu(r,t.at):r}case`stopped`:return tu(e,t.at);case`identified`:case`consult_requested`:case`consult_offered`:case`consult_offer_ended`:case`consult_accepted`:case`consult_ended`:case`parked`:case`unparked`:case`inbox_changed`:case`seen`:case`completing`:case`completion_canceled`:case`linked`:case`rule_applied`:case`action`:case`tags_changed`:case`follow_up_resolved`:case`reply_deadline_missed`:return au(e,t,n);default:return t.type,e}}
var tu=(e,t)=>e.phase===`done`?e:{...e,phase:`done`,since:null,closesAt:null,doneAt:t}
,nu=(e,t,n,r)=>e.last&&e.last.seq===t?{...e,last:{...e.last,text:n,...r&&{edit:r}}}:e
;function ru(e,{of:t,ranges:n}){let{last:r}=e
,i=r&&(r.edit??r.seq)===t
;return{...e,last:i?{...r,text:l(r.text,n)}:r}}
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
;return n===e.customer&&n?l:o||c?.role===`agent`||c?.role===`supervisor`?{...l,overdue:null}:e}
function uu(e,t){let{by:n=0}=t
;if(t.kind===`read`)return n===e.me&&n?{...e,read:Math.max(e.read,t.read)}:e;if(t.kind===`file`&&t.attachment)return e.last?.text?e:nu(e,t.attachment,t.name);if(t.kind===`file`)return cu(e,{...t,type:`message`,text:t.name});if(t.kind!==`nick`)return ps(t)?{...e,closesAt:null}:e;let{nick:r}=t
,i=du(e.here,n,{nick:r})
;return{...e,here:i,nick:n===e.customer?r:e.nick}}
function du(e,t,n){let r=e.get(t)
;return r?new Map(e).set(t,{...r,...n}):e}
function fu(e,t={},n=[]){let r={...e,...t}
;for(let e
 of n)delete r[e];
return r}
var pu=W(document.hasFocus())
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
,td=W(!1)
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
function sd(e){return[...e.held.value.filter(({unread:t,session:n})=>t.value>0&&e.isActive(n)).map(({session:t,name:n,unread:r})=>({session:t,name:n,count:r.value,open:()=>e.choose(t)})),...e.lists.unread.value.map(t=>({session:t.session,name:n(t.nick,t.session),count:1,open:()=>e.choose(t.session)}))]}
function cd(e,t){let n=new Map
,r=r=>{for(let[e,{note:t}]
of n)r.some(t=>t.session===e)||(t?.close(),n.delete(e));
let i=e.isSettled&&t.isFirst&&!t.isLookedAt
;for(let{session:e,name:t,count:a,open:o}
of r){let r=n.get(e)
,s=i&&a>(r?.count??0)?od(Y(`notify.reply`,{name:O(t)}),{tag:e},o):r?.note
;n.set(e,{count:a,note:s})
}}
,i=K(()=>{let t=sd(e)
;pe(()=>r(t))
})
;return()=>{i(),r([])
}}
var ld=(e,t,n=``)=>`data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${nt}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${n}</svg>`)}`
,ud={calm:ld(`#0b5f74`,`#fff`),unread:ld(`#0b5f74`,`#fff`,`<circle cx="19" cy="5" r="5" fill="#f3b766"/>`),rings:ld(`#d23a2b`,`#fff`)}
;function dd(e,t){document.title!==t&&(document.title=t);
let n=document.querySelector(`link[rel="icon"]`)
;n&&n.href!==ud[e]&&(n.href=ud[e])
}
var fd=class{constructor(e){this.isFirst=!navigator.locks,this.id=rt(),this.looked=new Set,this.ended=new AbortController;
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
,md=new cn(`localStorage`,`holdfast.desk.`)
,hd={off:0,low:.06,full:.25}
,gd=W(md.get(`loudness`)??`full`)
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
,a=K(()=>{let t=e.offers.value
;for(let e
 of t)n.has(e.reservation)||n.set(e.reservation,i(e));
for(let[e,r]
of n)t.some(t=>t.reservation===e)||(r(),n.delete(e))
})
,o=V(()=>e.held.value.filter(t=>!pu.value||t!==e.current.value).reduce((e,t)=>e+t.unread.value,e.lists.unread.value.length))
,s=o.peek()
,c=0
,l=K(()=>{let n=o.value
;n>s&&e.isSettled&&t.isFirst&&Date.now()-c>pd&&(c=Date.now(),ad(hd[gd.peek()])),s=n
})
,u=cd(e,t)
,d=V(()=>e.held.value.filter(({facts:e})=>ml(e.value)).length)
,f=d.peek()
,p=K(()=>{d.value>f&&e.isSettled&&t.isFirst&&ad(hd[gd.peek()]),f=d.value
})
,m=K(()=>{let[t]=e.offers.value
;if(t)return dd(`rings`,cl(t,`title.offer`));let n=o.value
;dd(n?`unread`:`calm`,n?Y(`title.unread`,{count:n}):Y(`title.calm`))
})
;return()=>{for(let e
 of[a,l,u,p,m,...n.values()])e();
r.abort(),t.stop()
}}
var Q=x({views:`Views`,"view.mine":`Mine`,"view.follow_up":`Follow-up`,"view.all":`All`,"empty.mine":`Nothing is assigned to you. New work is under Team.`,"empty.follow_up":`No conversations need a follow-up.`,partial:`This list may be incomplete at the moment.`,"status.waiting":`Waiting`,"status.active":`Active`,"status.wrap_up":`Wrap-up`,"status.unassigned":`Unassigned`,"status.parked":`Snoozed`,"status.follow_up":`Needs follow-up`,"status.closed":`Completed`,select:`Select {name}`,"select.all":`Select all`,selected:`{count} selected`,actions:`Actions for the selection`,take:`Take`,assign:`Assign`,tag:`Tag`,close:`Complete`,"assign.title":{one:`Assign {count} conversation`,other:`Assign {count} conversations`},"assign.hint":`Snoozed conversations move to this agent and stay snoozed.`,"assign.how":`Handover`,"assign.offer":`Offer now, then to colleagues`,"assign.keep":{one:`Keep for them for {count} hour`,other:`Keep for them for {count} hours`},"assign.kept":`They return to the queue after that time, or when the customer writes. Reply deadlines stop. Live chats cannot wait, and are offered now.`,"tag.title":{one:`Tag {count} conversation`,other:`Tag {count} conversations`},"tag.name":`Tag`,"close.title":{one:`Complete {count} conversation`,other:`Complete {count} conversations`},"close.hint":`Open chats end for the customer too, and unanswered ones move to Needs follow-up. Selected follow-ups are dismissed. That cannot be undone, except in the team inbox.`,"close.none":`None`,results:`Results`,"results.running":`Working on {number} of {total}…`,"results.done":`{done} of {total} succeeded`,"results.hide":`Hide results`,"done.taken":`Taken`,"done.transferred":`Transferred to {name}`,"done.offered":`Queued for {name}, or else the next available agent`,"done.moved":`Kept for {name}`,"done.tagged":`Tagged {name}`,"done.closed":`Completed`,"done.dismissed":`Follow-up dismissed`,"done.left":`Still open, because a colleague is in it`,"failed.notYours":`Take this conversation first.`,"failed.taken":`{name} has taken this conversation in the meantime.`,"failed.woken":`This conversation is no longer snoozed.`,"failed.ended":`This conversation has already ended.`,"failed.target":`This queue or agent cannot serve the conversation.`,unreadable:`Take this conversation to read it.`,withBot:`With the bot`,"withBot.hint":`Your reply takes over.`,takeOver:`Take over`,reopen:`Reopen`,loading:`Loading…`,pages:`List pages`,page:`Page {number}`,"page.empty":`This page has no entries.`,previous:`Previous`,next:`Next`,"contacts.search":`Search`,"contacts.example":`Name, email, phone or customer number`,"contacts.count":{one:`{count} contact`,other:`{count} contacts`},"contacts.paged":`This list is unsorted, because there are too many contacts. Search to find a person.`,"contacts.first":`The first {count} matches. Type more to narrow them.`,"contacts.none":`No contacts match.`,"contacts.empty":`No contacts yet. Customers appear here when they identify themselves, or when an admin imports them.`,"contacts.type":`Type the start of a name, or an email address, phone number or customer number.`,"view.team":`Team`,"view.open":`Open`,"view.snoozed":`Snoozed`,"view.go":`Go to {name}`,"empty.team":`Nobody is waiting for the team.`,"empty.open":`No conversations are open.`,"empty.snoozed":`No conversations are snoozed.`,"empty.filtered":`Nothing in this list matches.`,omitted:`Live chats not shown: {count}.`,"group.queued":`In the queue`,"group.live":`Live chats`,"group.mentions":`Mentions`,"group.waiting":`Needs reply`,"group.bot":`With the bot`,"group.answered":`Replied`,"group.snoozed":`Snoozed`,"group.follow_up":`Needs follow-up`,"status.open":`Open`,"status.late":`Waiting over {time}`,"status.overdue":`Overdue`,mentioned:`Mentioned`,unread:`Unread`,more:`Show more`,search:`Search this list`,"search.all":`Search all conversations`,filter:`Filter`,"filter.state":`Status`,"filter.queue":`Queue`,"filter.service":`Service`,"filter.channel":`Channel`,"filter.agent":`Agent`,"filter.unit":`Unit`,"filter.tag":`Tag`,checked:`Only the first {count} conversations were checked. Show more checks the next ones.`,"filter.web":`Web chat`,"filter.any":`Any`,"filter.remove":`Remove filter: {label}`,"select.none":`Clear selection`,spam:`Spam`,"done.assigned":`Assigned to {name}`,undo:`Undo`,"done.undone":`Open again`,"done.merged":`Merged into another conversation`,"merge.open":`Open that conversation`,"reopen.silently":`Reopen without a message`,"note.add":`Add a note`,"note.text":`Internal note`,merge:`Merge`,"merge.title":`Merge into another email`,"merge.hint":`This conversation closes. Its messages and later replies appear in the one that you choose. A merge cannot be undone.`,"merge.none":`This customer has no other open email on this channel.`,"merge.confirm":`{source} and {target} are the same person. Replies go only to {target}.`,"merge.unverified":`{address} (not verified)`,"done.spam":`Marked as spam`,conversation:`Conversation`,gone:`This conversation does not exist, or you do not have access to it.`,erased:`This conversation was erased. Its messages and files no longer exist.`},{de:()=>F(()=>import(`./inbox-de.js`),[],import.meta.url)})
;function tf(e,{consult:t,mode:n,agent:r}){let i=e.facts.value.consults.some(e=>!e.agent&&`agent`in e.target&&e.target.agent===r)
,a=(e,t)=>({name:e,label:Y(`colleague.${e}Whom`,{name:A(r)}),run:t})
;return[...n===`consult`&&!i?[a(`conference`,()=>e.request({op:`consult`,agent:r,mode:`conference`}))]:[],a(`transfer`,()=>e.request({op:`transfer`,agent:r})),a(`remove`,()=>e.request({op:`end_consult`,consult:t}))]}
function nf({one:e,consult:t}){let n=[`consult`,`transfer`,`end_consult`].some(t=>e.isPending(t))
;return p(`div`,{class:`colleague-actions`,role:`group`,"aria-label":A(t.agent),children:tf(e,t).map(({name:e,label:t,run:r})=>p(P,{small:!0,title:t,disabled:n,onClick:r,children:Y(`colleague.${e}`)},e))})}
function rf({one:e,consult:{consult:t,mode:n,target:r}}){let i=gs(r)
;return p(`li`,{children:[p(ra,{icon:_e}),p(`span`,{class:`grow cut`,children:i}),p(`span`,{class:`small-text soft`,children:Y(`people.invited.${n}`)}),fl(e.facts.value)&&p(P,{bare:!0,small:!0,"aria-label":Y(`colleague.cancelWhom`,{name:i}),onClick:()=>e.request({op:`end_consult`,consult:t}),children:Y(`notes.later`)})]})}
var af=U(async()=>(await F(async()=>{let{InviteDialog:e}=await import(`./collaboration-InviteDialog.js`)
;return{InviteDialog:e}},__vite__mapDeps([0,1,2]),import.meta.url)).InviteDialog)
,of=U(async()=>(await F(async()=>{let{Articles:e}=await import(`./assist-assist.js`)
;return{Articles:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).Articles)
,sf=U(async()=>(await F(async()=>{let{AssistBar:e}=await import(`./assist-assist.js`)
;return{AssistBar:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).AssistBar)
,cf=U(async()=>(await F(async()=>{let{Summary:e}=await import(`./assist-assist.js`)
;return{Summary:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).Summary)
,lf=U(async()=>(await F(async()=>{let{Translation:e}=await import(`./assist-assist.js`)
;return{Translation:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).Translation)
,uf=U(async()=>(await F(async()=>{let{ActionCards:e}=await import(`./actions-actions.js`)
;return{ActionCards:e}},__vite__mapDeps([10,11,1,2,12,13,14]),import.meta.url)).ActionCards)
,df=U(async()=>(await F(async()=>{let{ActionPanel:e}=await import(`./actions-actions.js`)
;return{ActionPanel:e}},__vite__mapDeps([10,11,1,2,12,13,14]),import.meta.url)).ActionPanel)
,ff=U(async()=>(await F(async()=>{let{Tools:e}=await import(`./email-email.js`)
;return{Tools:e}},__vite__mapDeps([15,1,2,4,5,6,7,8,16,17]),import.meta.url)).Tools)
,pf=U(async()=>(await F(async()=>{let{NewMessage:e}=await import(`./email-email.js`)
;return{NewMessage:e}},__vite__mapDeps([15,1,2,4,5,6,7,8,16,17]),import.meta.url)).NewMessage)
,mf=U(async()=>(await F(async()=>{let{ReplyRecipients:e}=await import(`./email-email.js`)
;return{ReplyRecipients:e}},__vite__mapDeps([15,1,2,4,5,6,7,8,16,17]),import.meta.url)).ReplyRecipients)
,hf=U(async()=>(await F(async()=>{let{KeyList:e}=await import(`./commands-KeyList.js`)
;return{KeyList:e}},__vite__mapDeps([18,1,2,19]),import.meta.url)).KeyList)
,gf=U(async()=>(await F(async()=>{let{Palette:e}=await import(`./commands-Palette.js`)
;return{Palette:e}},__vite__mapDeps([20,1,2,21,5,6,7,22,4,8,23,19]),import.meta.url)).Palette)
,_f=U(async()=>(await F(async()=>{let{ParkDialog:e}=await import(`./parking-ParkDialog.js`)
;return{ParkDialog:e}},__vite__mapDeps([24,1,2]),import.meta.url)).ParkDialog)
,ep=U(async()=>(await F(async()=>{let{AwayDialog:e}=await import(`./list-AwayDialog.js`)
;return{AwayDialog:e}},__vite__mapDeps([25,1,2]),import.meta.url)).AwayDialog)
,tp=U(async()=>(await F(async()=>{let{BulkBar:e}=await import(`./inbox-BulkActions.js`)
;return{BulkBar:e}},__vite__mapDeps([26,1,2,27]),import.meta.url)).BulkBar)
,np=U(async()=>(await F(async()=>{let{Reply:e}=await import(`./followUps-Reply.js`)
;return{Reply:e}},__vite__mapDeps([28,1,2,4,5,6,7,8,16,17,29]),import.meta.url)).Reply)
,rp=U(async()=>(await F(async()=>{let{AfterClose:e}=await import(`./corrections-AfterClose.js`)
;return{AfterClose:e}},__vite__mapDeps([30,1,2,31]),import.meta.url)).AfterClose)
,ip=U(async()=>(await F(async()=>{let{MergeDialog:e}=await import(`./corrections-MergeDialog.js`)
;return{MergeDialog:e}},__vite__mapDeps([32,1,2,4,5,6,7,8,31]),import.meta.url)).MergeDialog)
,ap=U(async()=>(await F(async()=>{let{Routing:e}=await import(`./routing-Routing.js`)
;return{Routing:e}},__vite__mapDeps([33,34,1,2,35]),import.meta.url)).Routing)
,op=U(async()=>(await F(async()=>{let{Finder:e}=await import(`./search-search.js`)
;return{Finder:e}},__vite__mapDeps([36,1,2,4,5,6,7,8,21,22,23,37]),import.meta.url)).Finder)
,sp=U(async()=>(await F(async()=>{let{ItemSheet:e}=await import(`./search-search.js`)
;return{ItemSheet:e}},__vite__mapDeps([36,1,2,4,5,6,7,8,21,22,23,37]),import.meta.url)).ItemSheet)
,cp=U(async()=>(await F(async()=>{let{Matches:e}=await import(`./search-search.js`)
;return{Matches:e}},__vite__mapDeps([36,1,2,4,5,6,7,8,21,22,23,37]),import.meta.url)).Matches)
,lp=U(async()=>(await F(async()=>{let{RecordDetails:e}=await import(`./search-search.js`)
;return{RecordDetails:e}},__vite__mapDeps([36,1,2,4,5,6,7,8,21,22,23,37]),import.meta.url)).RecordDetails)
,up=U(async()=>(await F(async()=>{let{Directory:e}=await import(`./inbox-Directory.js`)
;return{Directory:e}},__vite__mapDeps([38,1,2,21,5,6,7,22,4,8,23,27]),import.meta.url)).Directory)
,dp=U(async()=>(await F(async()=>{let{Earlier:e}=await import(`./side-Earlier.js`)
;return{Earlier:e}},__vite__mapDeps([39,1,2]),import.meta.url)).Earlier)
,fp=U(async()=>(await F(async()=>{let{SavedViews:e}=await import(`./preferences-SavedViews.js`)
;return{SavedViews:e}},__vite__mapDeps([40,1,2,41]),import.meta.url)).SavedViews)
,pp=U(async()=>(await F(async()=>{let{SaveView:e}=await import(`./preferences-SavedViews.js`)
;return{SaveView:e}},__vite__mapDeps([40,1,2,41]),import.meta.url)).SaveView)
,mp=U(async()=>(await F(async()=>{let{NotificationsDialog:e}=await import(`./preferences-Notifications.js`)
;return{NotificationsDialog:e}},__vite__mapDeps([42,1,2,41,43,44]),import.meta.url)).NotificationsDialog)
,hp=[`mine`,`team`,`open`,`snoozed`,`follow_up`,`all`]
,$=V(()=>[...hp,`contacts`].find(e=>e===s.value.view)??`mine`)
,gp=()=>matchMedia(`(max-width: 720px)`).matches
;function _p(e){let t=Object.keys(s.peek()).filter(e=>e!==`open`||gp())
;return{...Object.fromEntries(t.map(e=>[e,``])),view:e}}
var em={waiting:`team`,parked:`snoozed`}
;function tm(){let[e,t=``,n]=location.hash.slice(1).split(`/`)
;e===`contacts`&&N(_p(e)),e===`inbox`&&N({..._p(em[t]??t),...n&&{open:n}})
}
tm(),addEventListener(`hashchange`,tm);
var nm={mine:an,team:ca,open:oe,snoozed:_e,follow_up:ur,all:un}
,rm=({queue:e})=>G.value||!!j.value?.queues.some(t=>t.pull&&t.queue===e)
,im=e=>e.board.value?.waiting.filter(t=>rm(t)&&!e.isActive(t.session))??[]
;function am(e){let{queues:t=[],unattended:n=0,follow_ups:r=0}=e.board.value??{}
,{waiting:i,answered:a,filing:o}=e.order.value
,s=e.lists.assigned.value.filter(({status:e,unread:t,mentioned:n})=>e!==`parked`||t||n)
;return{mine:i.length+a.length+o.length+s.length,team:t.filter(rm).reduce((e,t)=>e+t.waiting,n),follow_up:r}}
function om({desk:e}){let t=am(e)
,n=e.lists.unread.value.length>0||e.order.value.waiting.length>0
,r=G.value||!!e.board.value?.unattended||k()
;return p(`nav`,{class:`inbox-views`,"aria-label":Q(`views`),children:[hp.filter(e=>e!==`open`||r).map(e=>{let r=nm[e]
;return p(`a`,{...ta(_p(e)),"aria-current":e===$.value?`true`:void 0,children:[p(r,{}),p(`span`,{class:`cut`,children:Q(`view.${e}`)}),!!t[e]&&p(`span`,{class:e===`mine`&&n?`count`:`number`,children:t[e]})]},e)}),E()&&p(fp,{})]})}
function sm(e,t=``){let n=(e?.agents??[]).filter(({agent:e,disabled:n})=>e!==t&&!n)
,r=(e?.queues??[]).map(({queue:e})=>pm(e,n))
;return n.sort((e,t)=>Number(lm(e))-Number(lm(t))),[...r.map(e=>({...e,status:`${e.hint} · ${e.status}`})),...n.map(dm)]}
var cm=({state:e,load:t,capacity:n})=>e===`ready`?t<n:e!==`not_ready`&&e!==`signed_out`
,lm=({state:e})=>e===`signed_out`
;function um(e,{unit:t,here:n},r){let i=[...n.values()].filter(({audience:e})=>e===`all`).map(({agent:e})=>e)
,a=(e?.agents??[]).filter(({agent:e,units:n,disabled:a})=>!a&&n.includes(t)&&![r,...i].includes(e))
,o=(e?.queues??[]).filter(e=>e.unit===t)
;return[...a.filter(e=>!lm(e)).map(dm),...o.map(({queue:e})=>pm(e,a)),...a.filter(lm).map(dm)]}
function dm(e){let{agent:t,nick:n,skills:r,queues:i}=e
;return{value:`agent ${t}`,label:gi(e),hint:[re(r),i.map(C).join(`, `)].filter(Boolean).join(` · `),target:{agent:t},status:tn(e)||fm(e),disabled:lm(e),warning:cm(e)?``:Y(`transfer.agentAway`,{name:O(n||t)})}}
function fm({state:e,load:t,capacity:n}){return e===`signed_out`?Y(`invite.signedOut`):e!==`ready`&&e!==`not_ready`?``:`${Y(e===`ready`?`own.ready`:`own.notReady`)} · ${Y(`invite.load`,{load:t,capacity:n})}`}
function pm(e,t){let n=ua.value?cr.value?.[e]:void 0
,r=n??t.some(t=>t.queues.includes(e)&&cm(t))
,i=n??t.filter(({state:t,queues:n})=>t===`ready`&&n.includes(e)).length
;return{value:`queue ${e}`,label:C(e),hint:Y(`transfer.queue`),target:{queue:e},status:Y(`invite.available`,{count:i}),disabled:!1,warning:r?``:Y(`transfer.queueAway`)}}
function mm(e){return e.code===`not_signed_in`?Y(`invite.notSignedIn`):e.code===`at_capacity`?Y(`invite.atCapacity`):mr(e)}
var hm=5
;async function gm(e,t,n){let r=[]
,i=``
;for(let t=0
;t<hm&&(t===0||i);t+=1){let t=await L(`GET /v1/threads/{thread}`,{path:{thread:e},query:{through:n,cursor:i}})
;r.push(...t.records),i=t.cursor??``
}let a=r.findIndex(e=>e.session===t)
;return(a<0?r:r.slice(0,a)).reverse()}
function _m({one:e,thread:t}){let{data:n}=ii(()=>gm(t,e.session,e.through),e.session)
;return n.value?.length?p(`nav`,{class:`thread row`,"aria-label":Y(`thread.title`),children:[p(`span`,{class:`small-text soft`,children:Y(`thread.title`)}),n.value.map(t=>p(P,{bare:!0,small:!0,"aria-current":e.past.value?.session===t.session?`true`:void 0,onClick:()=>e.past.value=t,children:[ge(t.started),` `,da(t.started)]},t.session))]}):null}
var eh={session:``,nick:``,status:`active`,at:``,service:``,queue:null,channel:null,agent:null,workbin:null,tags:[],overdue:!1,readable:!0,unread:!1,mentioned:!1,undelivered:!1}
,th=({status:e})=>e===`active`||e===`wrap_up`
;function nh({mentioned:e,inbox:t,agent:n,unread:r},i){return!!(e||(t?t.unread&&(n??i)===i:r))}
var rh=({status:e,at:t,inbox:n})=>e===`waiting`?t:n?.waiting_since??null
,ih=({at:e,inbox:t})=>t?.last_activity??e
;function ah({waiting:e,open:t}){let n=t.filter(({state:e,agent:t})=>e===`online`||t).map(e=>({...e,status:e.state===`online`?e.agent?`active`:`unassigned`:`wrap_up`}))
;return[...e.map(e=>({...e,status:`waiting`})),...n].map(e=>({...eh,...e,nick:e.nick??``,at:e.since,overdue:!!e.overdue}))}
function oh(e){let{session:t,service:n,queue:r,channel:i=null,tags:a=[],started:o}=e
,s=e.ended?e.state===`closed`?`closed`:`wrap_up`:e.parked?`parked`:`open`
,c=e.inbox?e.inbox.assignee:e.last_agent??e.agents.at(-1)??null
;return{...eh,session:t,service:n,queue:r,channel:i,tags:a,at:o,status:s,agent:c,nick:e.contact.name??``}}
var sh=[`state`,`queue`,`service`,`channel`,`agent`,`unit`,`tag`]
,ch=e=>Object.fromEntries(sh.flatMap(t=>e[t]?[[t,e[t]]]:[]))
,lh=e=>[...sh,`text`].some(t=>e[t])
;function uh(e,t){let{nick:n,subject:r,preview:i,queue:a,service:o,tags:s}=e
,c=e.agent??e.workbin?.match(/^agent:(.*)/)?.[1]
,l=t.state===`late`&&e.status===`waiting`&&nr(e.at).heat===`hot`
,u=t.state===`overdue`&&e.overdue
,d=l||u?t.state:e.status
,f={tag:s.find(e=>e===t.tag),state:d,queue:a,service:o,agent:c,channel:e.channel??`web`,unit:dt(o)?.unit}
,p=[n,r,i?.text,a&&C(a),c&&A(c),...s.map(D)]
,m=H(t.text??``).split(/\s+/)
;return sh.every(e=>!t[e]||t[e]===f[e])&&m.every(e=>H(p.join(` `)).includes(e))}
var dh=[`queued`,`live`,`mentions`,`waiting`,`bot`,`answered`,`snoozed`,`follow_up`]
;function fh(e,t){return t&&e.mentioned?`mentions`:e.status===`open`?rh(e)?`waiting`:e.inbox?.with_bot?`bot`:`answered`:e.status===`parked`?t&&e.unread?`waiting`:`snoozed`:e.status===`follow_up`?`follow_up`:e.status===`waiting`?`queued`:`live`}
function ph(e,t){let n=e=>Date.parse(rh(e)??e.inbox?.last_activity??``)||0
,r=[...new Map(e.map(e=>[e.session,e])).values()].sort((e,t)=>n(e)-n(t))
;return dh.map(e=>[e,r.filter(n=>fh(n,t)===e)]).filter(([,e])=>e.length>0)}
var mh=3e5
;function hh({desk:e,session:t,name:n,channel:r,class:i,badges:a,wait:o,time:s,children:c}){let l=e.chosen.value===t
;return p(`li`,{class:`listed`,children:[p(`a`,{class:`line ${i} ${l?`here`:``}`,"aria-current":l?`true`:void 0,"data-session":t,...ta({open:t},()=>e.choose(t)),children:[p(_o,{channel:r??void 0}),p(`span`,{class:`name`,children:[p(`b`,{class:`cut`,dir:`auto`,children:n}),a]}),o?p(gh,{...o}):p(`span`,{class:`time`,children:s}),c]}),p(`label`,{class:`select`,children:p(`input`,{type:`checkbox`,"aria-label":Q(`select`,{name:n}),checked:e.bulk.selected.value.includes(t),onChange:({currentTarget:n})=>e.bulk.select([t],n.checked)})})]})}
function gh({since:e,due:t,isOverdue:n}){let r=Date.parse(e)
,i=n?1:(z.value-r)/(t?Date.parse(t)-r:mh)
,a=i>=1?`hot`:i>=2/3?`warm`:``
;return p(B,{children:[p(`span`,{class:`time wait ${a}`,children:ln(ei(e))}),p(`span`,{class:`tide ${a}`,style:{"--t":i.toFixed(2)}})]})}
var _h=({agent:e,workbin:t})=>e?sa(e):t?gt(t):``
;function eg({session:e,readable:t,status:n,preview:r}){let i=I(null)
,a=t&&!r&&(n!==`follow_up`||G.value||k())
;return q(()=>{let t=a
;return es(e,()=>t).then(e=>{t&&(i.value=e),t&&e?.isSample&&(so.value=!0)
}),()=>{t=!1
}},[e,a,n===`unassigned`,ma.value]),i.value}
function tg({desk:e,entry:t,found:r}){let{session:i,status:a,queue:o,channel:s,preview:c,overdue:l}=t
,u=eg(t)
,d=t.subject||u?.subject
,f=rh(t)
,m=nh(t,e.agent)
,h=e.chosen.value!==i&&e.store.get(`session.${i}.draft.all`)
,g=[o?C(o):b(t.service),...t.tags.map(D)]
,_=r?.result||t.inbox?.with_bot&&Q(`withBot`)||(r||a===`wrap_up`)&&Q(`status.${a}`)
;return p(hh,{desk:e,session:i,name:n(or(t.nick)||or(u?.nick)||r?.alias,i),channel:s,class:`${m?`unread`:``} ${r?`hit`:``}`,wait:f?{since:f,due:t.inbox?.reply_by,isOverdue:l}:null,time:p(`time`,{dateTime:ih(t),children:r?.time??M(ih(t))}),badges:p(B,{children:[t.mentioned?p(`span`,{class:`count mention`,children:Q(`mentioned`)}):m&&p(`span`,{class:`dot on`,children:p(`span`,{class:`unseen`,children:Q(`unread`)})}),t.undelivered&&p(`span`,{class:`overdue`,children:Y(`followUp.undelivered`)}),t.action_unknown&&p(`span`,{class:`overdue`,children:Y(`followUp.action`)}),l&&p(`span`,{class:`overdue`,children:Y(`line.overdue`)})]}),children:[d&&p(`span`,{class:`last subject cut`,dir:`auto`,children:d}),r?.snippets||t.readable&&p(`span`,{class:`last opening cut`,dir:`auto`,children:[h?p(`b`,{class:`draft`,children:[Y(`line.draft`),` `]}):c?.from_customer===!1&&p(ur,{size:`small`}),h||(c??u)?.text]}),p(`span`,{class:`details`,children:[p(po,{channel:s??void 0,bare:!0}),p(`span`,{class:`cut grow`,children:g.filter(Boolean).join(` · `)}),p(`span`,{class:`cut end`,children:[_,($.value!==`mine`||t.agent!==e.agent)&&_h(t)].filter(Boolean).join(` · `)})]})]})}
var ng=`finish`
,rg=`finish-menu`
;function ig({one:e}){return p(`span`,{class:`own complete`,children:[p(P,{small:!0,icon:v,"aria-label":Y(`finish.go`),disabled:e.isPending(`conclude`),onClick:ag,children:p(`span`,{class:`word`,children:Y(`finish.go`)})}),p(g,{id:rg,label:Y(`finish.long`),icon:w,form:!0,children:p(og,{one:e})})]})}
var ag=()=>document.querySelector(`#${ng}`)?.requestSubmit()
;function og({one:e}){let{service:t,disposition:n,phase:r}=e.facts.value
,a=I(``)
,o=function(e){return(j.value?.services.find(t=>t.service===e)?.dispositions??[]).map(e=>({value:e,label:at(e)}))}(t)
,s=e.draft(`result`)
,c=e.draft(`finish`)
,l=e.isPending(`conclude`)
,d=t=>{let n=String(new FormData(t).get(`disposition`)??``).trim()
,r=u(o,n)
;if(t.closest(`[popover]`)?.togglePopover(!!n&&o.length>0&&!r),n&&o.length&&!r){let e=o.map(({label:e})=>O(e)).slice(0,8)
;a.value=Y(`finish.unknown`,{name:O(n),names:e.join(`, `)});
return}let i=r?.value??n
,s=String(new FormData(t).get(`note`)??``).trim()
;e.complete({...i?{disposition:i}:{},...s?{note:s}:{}})
}
;return p(`form`,{id:ng,class:`conclude`,hidden:r===`done`,onSubmit:e=>{e.preventDefault(),r!==`done`&&d(e.currentTarget)
},children:[p(tt,{name:`disposition`,label:Y(`finish.result`),choices:o,text:s.value,hint:n&&at(n),onText:e=>{s.value=e,a.value=``
},trouble:a.value}),p(h,{label:Y(`finish.note`),name:`note`,lines:2,value:c.value,onInput:({currentTarget:e})=>c.value=e.value}),e.hasModel&&p(cf,{session:e.session,note:c,isAutomatic:r===`wrap-up`}),p(P,{type:`submit`,primary:!0,icon:v,disabled:l,children:[l?ot(`talk.sending`):Y(`finish.go`),` `,p(`kbd`,{children:X(`finish`)})]}),dt(t)?.inbox&&p(`div`,{class:`row`,children:[p(P,{bare:!0,small:!0,disabled:l,popovertarget:`finish-menu`,onClick:()=>e.complete({dismiss:!0}),children:Y(`finish.noReply`)}),p(P,{bare:!0,small:!0,icon:i,disabled:l,popovertarget:`finish-menu`,onClick:()=>e.complete({spam:!0}),children:Y(`finish.spam`)})]})]})}
function sg({desk:e,one:t}){let{phase:n,isClosed:r,audience:i,invitedAs:a,service:o,completing:s,inbox:c}=t.facts.value
;return n===`taking`?p(`p`,{class:`done`,children:Y(`done.taking`,{name:O(t.name)})}):n===`wrap-up`&&i===`all`&&!a?p(`div`,{class:`done wrap-up`,children:[p(`p`,{children:Y(`done.file`)}),p(og,{one:t})]}):s?p(ug,{desk:e,one:t,text:Q(s.outcome===`spam`?`done.spam`:`done.closed`),children:p(P,{disabled:e.pulling.value.has(t.session),onClick:()=>void e.pull(t.session,c?.assignee),children:Q(`undo`)})},`completing`):r?p(B,{children:[E()&&p(rp,{desk:e,one:t}),p(cg,{desk:e,one:t})]}):o?p(lg,{desk:e,one:t}):null}
function cg({desk:e,one:t}){let n={session:t.session}
,{disposition:r,phase:i,mergedInto:a}=t.facts.value
,{error:o,run:s}=_n()
,c=I(null)
,l=_t(()=>e.board.value?.follow_ups).value
,u=i===`reading`||$.value===`follow_up`
,{data:d,problem:f}=ii(async()=>u?L(`GET /v1/follow-ups/{session}`,{path:n}):null,`${u}`,`${l} ${t.model.events.value.length}`)
;if(d.value&&d.value.entry.reason!==`action`)return p(np,{desk:e,one:t,title:Y(`followUp.${d.value.entry.reason}`),reach:f.value?void 0:d.value.reach,problem:f.value?.details,onClose:()=>e.choose(null)});if(a)return p(ug,{desk:e,one:t,text:Q(`done.merged`),children:!e.only&&p(P,{onClick:()=>e.choose(a),children:Q(`merge.open`)})});if(c.value)return p(np,{desk:e,one:t,reach:c.value,isReopening:!0,onClose:()=>c.value=null});let m=async()=>c.value=await L(`GET /v1/records/{session}/reach`,{path:n})
;return p(ug,{desk:e,one:t,text:r?Y(`done.as`,{result:O(at(r))}):Y(`done.done`),children:[!e.only&&p(P,{onClick:()=>void s(m),children:Q(`reopen`)}),p(ea,{text:o.value})]})}
function lg({desk:e,one:t}){let{session:n}=t
,{parked:r,assigned:i,queue:a,phase:o}=t.facts.value
,s=ii(()=>L(`GET /v1/inbox/{session}`,{path:{session:n}}),n,`${r?.seq} ${i} ${a}`).data.value
,c=s&&[Q(`status.${s.status}`),_h(s)].filter(Boolean).join(` · `)
,l=!!r||s?.status===`parked`
,u=G.value&&!e.only&&(o===`reading`||$.value!==`mine`)
,d=he()&&(l||u||s?.status===`waiting`&&rm(s))
,f=mn(`inbox`,`watch`,e.isServing)
;return p(ug,{desk:e,one:t,text:r?Y(`done.parked`,{due:M(r.due)}):c??``,children:[u&&p(B,{children:[p(P,{bare:!0,title:Y(`done.whyLong`),onClick:()=>t.dialog.value=`routing`,children:Y(`done.why`)}),p(`a`,{class:`button`,...f,href:`${f.href}?monitor=${n}`,children:Y(`done.coach`)})]}),d&&p(P,{primary:o===`reading`,disabled:e.pulling.value.has(n),onClick:()=>void e.pull(n,i),children:l?Y(`workbin.resume`):Q(i?`takeOver`:`take`)})]})}
function ug({desk:e,one:t,text:n,children:r}){let i=_r(null)
,a=t.facts.value.phase===`done`
;return q(()=>{a&&document.activeElement===document.body&&i.current?.querySelector(`button`)?.focus()
},[]),p(`div`,{ref:i,class:`done row`,children:[p(`span`,{class:`grow`,children:n}),a&&p(dg,{desk:e,one:t,primary:!0}),a&&p(P,{onClick:()=>e.close(t.session),children:Y(`done.close`)}),r]})}
function dg({desk:e,one:t,primary:r=!1}){let i=e.conversations.value.get(e.order.value.waiting[0]??``)
,a=e.lists.listed.value.filter(({session:e,status:n})=>e!==t.session&&n===`open`)
,o=a.find(({session:t})=>t===e.lists.near(1))??a[0]
,s=i??(o&&{session:o.session,name:n(o.nick,o.session)})
;return!s||e.only?null:p(P,{primary:r,small:!r,class:`next`,onClick:()=>e.choose(s.session),children:p(`span`,{class:`cut`,children:Y(`done.next`,{name:O(s.name)})})})}
var fg=(e,t)=>{switch(e.type){case`queued`:case`offered`:case`away`:case`back`:case`stopped`:return null;case`identified`:return t.events.peek().find(({type:e})=>e===`identified`)?.seq===e.seq?null:nc(e,t);case`joined`:return e.party.role===`customer`?null:nc(e,t);case`concluded`:return e.agent===ci.value?.agent?null:nc(e,t);case`disposition`:return nc({...e,code:at(e.code)},t);default:return nc(e,t)}}
,pg=36e5
,mg=8
,hg=720*pg
;function gg(e){let t=new Date(e+2*pg-1).setMinutes(0,0,0)
,n=t=>{let n=new Date(e)
;return n.setDate(n.getDate()+t),n.setHours(mg,0,0,0)}
,r=(8-new Date(e).getDay())%7
;return[t,n(1),n(r>1?r:r+7)]}
var _g=e=>new Date(e-new Date(e).getTimezoneOffset()*6e4).toISOString().slice(0,16)
;function e_({one:e}){return p(g,{label:Y(`park.go`),icon:_e,worded:!0,children:[p(`p`,{class:`small-text soft`,children:Y(`park.hint`)}),gg(z.value).map((t,n)=>p(P,{bare:!0,disabled:e.isPending(`park`),"aria-label":Y(`park.until`,{due:M(t,z.value)}),onClick:()=>e.park({due:new Date(t).toISOString()}),children:M(t,z.value)},n)),p(P,{bare:!0,icon:le,onClick:()=>e.dialog.value=`park`,children:Y(`park.options`)})]})}
var t_=e=>j.value?.agents.filter(({units:t,disabled:n})=>t.includes(e)&&!n)??[]
;function n_({agent:e,nick:t},n){let r=n.some(n=>n.agent!==e&&[n.agent,n.nick].map(H).includes(H(t)))
;return t&&!r?t:e}
var r_=e=>e.split(/(?:^|[\s(,;])@(?=\S)/).slice(1)
;function i_(e,t){let n=r_(e).map(H).flatMap(e=>{let n=t=>t!==``&&e.startsWith(H(t))&&!/^[-_.@]?[\p{L}\p{N}]/u.test(e.slice(H(t).length))
;return t.filter(({agent:e,nick:t})=>n(e)||n(t)).flatMap(e=>[e.agent,n_(e,t)].filter(n).map(({length:t})=>({agent:e.agent,length:t}))).sort((e,t)=>t.length-e.length)[0]?.agent??[]})
;return[...new Set(n)]}
var a_={mentions:20,words:5}
,o_=(e,t)=>r_(e).slice(0,a_.mentions).flatMap(e=>{let n=e.match(/[\p{L}\p{M}\p{N}]+/gu)?.slice(0,a_.words)??[]
,r=n.map((e,t)=>n.slice(0,t+1).join(` `))
;return r.filter((e,n)=>r.slice(0,n).every(t))})
,s_=e=>/(?:^|[\s(,;])@(\S*|\S+(?: [^\s@]*){1,4})$/.exec(e)?.[1]
;function c_(e,t){if(!e.includes(` `))return t;let n=H(e)
;return e.endsWith(` `)&&t.some(({agent:e,nick:t})=>e===n||H(t)===n)?[]:t.filter(({nick:t})=>` ${H(t)}`.includes(` ${n}${e.endsWith(` `)?` `:``}`))}
var l_=`agent `
,u_=`queue `
,d_=`step `
,f_=e=>(dt(e)?.steps??[]).map(({step:e,title:t})=>({value:d_+e,label:t,group:Y(`transfer.step`)}))
,p_=`transfer`
;function m_({one:e}){let t=I(``)
,n=I(``)
,r=e.draft(`transfer`)
,i=I(!0)
,a=I(!1)
,o=on(t.value,a.value)
,s=sm(j.value,ci.value?.agent)
,c=e=>s.filter(({value:t})=>t.startsWith(e))
,l=[...c(u_),...f_(e.facts.value.service),...c(l_)]
,d=l.some(({value:e})=>e.startsWith(d_))
,f=a=>{let o=new FormData(a)
,s=String(o.get(`target`)??``).trim()
,c=u(l,s)??l.find(({value:e})=>e.slice(6).toLowerCase()===s.toLowerCase())
;if(l.length&&!c){let e=l.map(({label:e})=>O(e)).slice(0,8)
;n.value=Y(`transfer.unknown`,{name:O(s),names:e.join(`, `)});
return}let d=function(e,t){return e.startsWith(d_)?{step:e.slice(5),return:t}:e.startsWith(l_)?{agent:e.slice(6)}:{queue:e.slice(6)}}(c?.value??`${o.get(`kind`)} ${s}`,i.value)
;e.forget(`transfer`),r.value.trim()&&e.model.thread.post({op:`note`,text:r.value.trim()}),e.model.thread.post({op:`transfer`,...d}),r.value=``,t.value=``,n.value=``,a.closest(`[popover]`)?.hidePopover()
}
;return p(g,{id:p_,label:Y(`transfer.go`),icon:_i,worded:!0,form:!0,onToggle:e=>{a.value=e,e||([t.value,n.value]=[``,``])
},children:p(`form`,{class:`transfer`,onSubmit:e=>{e.preventDefault(),f(e.currentTarget)
},children:[!j.value&&p(h,{label:Y(`transfer.kind`),name:`kind`,choices:[{value:`queue`,label:Y(`transfer.queue`)},{value:`agent`,label:Y(`transfer.colleague`)}]}),p(tt,{name:`target`,label:Y(d?`transfer.toOrStep`:j.value?`transfer.to`:`transfer.name`),empty:o,choices:l,text:t.value,onText:e=>{t.value=e,n.value=``
},trouble:n.value}),p(`p`,{class:`availability`,role:`status`,children:u(s,t.value)?.warning}),u(l,t.value)?.value.startsWith(d_)&&p(`label`,{class:`row`,children:[p(`input`,{type:`checkbox`,checked:i.value,onChange:({currentTarget:e})=>i.value=e.checked}),Y(`transfer.return`)]}),p(h,{label:Y(`transfer.note`),name:`word`,lines:2,value:r.value,onInput:({currentTarget:e})=>r.value=e.value}),e.hasModel&&a.value&&p(cf,{session:e.session,note:r,isAutomatic:!0,isTemporary:!0}),p(P,{type:`submit`,primary:!0,children:Y(`transfer.go`)})]})})}
var h_=30
;function g_({inbox:e,unit:t,service:n},r){let i=e?.assignee
,a=(e,t,n,r)=>({value:e,label:t,status:n,request:r})
,o=t_(t).filter(({agent:e})=>e!==r&&e!==i)
,s=j.value?.queues.filter(e=>e.unit===t)??[]
;return[...i===r?[]:[a(r,Y(`assign.me`),``,{op:`pull`,...i&&{from:i}})],...o.map(e=>a(e.agent,gi(e),tn(e)||(e.state===`signed_out`?Y(`invite.signedOut`):``),{op:`transfer`,agent:e.agent})),...s.map(({queue:e})=>a(e,C(e),Y(`assign.queue`),{op:`transfer`,queue:e})),...(dt(n)?.steps??[]).map(({step:e,title:t})=>a(e,t,Y(`transfer.step`),{op:`transfer`,step:e}))]}
function __({one:e,me:t}){let n=I(``)
,r=I(!1)
,i=on(n.value,r.value,e.facts.value.unit)
,a=e.facts.value.inbox?.assignee
,o=g_(e.facts.value,t)
,s=f(o,n.value).slice(0,h_)
;return p(g,{id:p_,class:`assign`,label:Y(`assign.title`),text:a?A(a):Y(`assign.go`),icon:an,worded:!0,onToggle:e=>{r.value=e,e||(n.value=``)
},children:[p(`input`,{class:`field`,"aria-label":Y(`assign.find`),placeholder:Y(`assign.find`),value:n.value,onInput:({currentTarget:e})=>n.value=e.value,onKeyDown:t=>{let[n]=f(o,t.currentTarget.value)
;t.key===`Enter`&&!t.isComposing&&n&&(t.preventDefault(),T(p_),e.request(n.request))
}}),s.map(({label:t,status:n,request:r})=>p(P,{bare:!0,onClick:()=>e.request(r),children:[p(`bdi`,{class:`cut`,children:t}),` `,p(`span`,{class:`soft small-text`,children:n})]},JSON.stringify(r))),s.length===0&&p(`p`,{class:`soft`,children:i})]})}
function e1({one:e,isServing:t}){return p(g,{label:Y(`more.title`),icon:si,children:[t&&p(P,{bare:!0,onClick:()=>e.model.thread.post({op:`close`}),children:Y(`more.close`)}),p(P,{bare:!0,onClick:()=>e.leave(),children:Y(t?`more.leave`:`more.leaveCoaching`)})]})}
function t1({desk:e}){let t=e.order.value.waiting.length
;return e.only?null:p(P,{bare:!0,small:!0,class:`back`,"aria-label":Y(`sheet.back`,{count:t}),onClick:()=>e.choose(null,!1),children:[p(mi,{class:`back-arrow`}),t||``]})}
function n1({desk:e,one:t,onPerson:n}){let{phase:r,invitedAs:a,inbox:o,isClosed:s,data:c}=t.facts.value
,l=fl(t.facts.value)
,{value:u}=t.model.events
,f=oi(()=>c[`customer.subject`]||lo(u).text,[u])
,m=ns(t.model).value.isEmail&&!!c[`customer.subject`]
,h=u[0]?.type===`created`&&!!u[0].forwarded_from
,g={name:``,identifiers:[],channel:io(u),forward:{model:t.model,subject:c[`customer.subject`]??``}}
;return p(`header`,{children:[p(t1,{desk:e}),p(`div`,{class:`grow`,children:[p(`h2`,{class:`cut`,dir:`auto`,children:t.name}),!m&&p(`p`,{class:`topic cut`,dir:`auto`,title:f,children:f})]}),m&&p(`p`,{class:`topic subject`,dir:`auto`,title:f,children:f}),p(`div`,{class:`actions`,children:[l&&!o&&he()&&p(P,{bare:!0,small:!0,icon:d,iconLabel:Y(`invite.go`),title:Y(`invite.long`),onClick:()=>t.dialog.value=`invite`}),l&&to(j.value?.channels,g).length>0&&p(P,{bare:!0,small:!0,icon:fi,iconLabel:_a(`email.forward`),onClick:()=>e.newMessage.value=g}),l&&o&&!h&&E()&&ie(g.channel)?.kind===`email`&&p(P,{bare:!0,small:!0,icon:hr,iconLabel:Q(`merge`),title:Q(`merge.title`),onClick:()=>t.dialog.value=`merge`}),l&&o&&p(__,{one:t,me:e.agent}),!o&&(l||r===`reading`&&!s&&G.value)&&p(m_,{one:t}),t.canPark&&p(e_,{one:t}),l&&o&&p(P,{bare:!0,small:!0,icon:i,"aria-label":Y(`finish.spam`),onClick:()=>t.complete({spam:!0}),children:Q(`spam`)}),l&&p(ig,{one:t}),r===`open`&&a&&p(P,{small:!0,onClick:()=>t.leave(),children:Y(`colleague.leave.${a}`)}),r===`open`&&!a&&!o&&p(e1,{one:t,isServing:l})]}),p(P,{small:!0,class:`fold`,icon:lt,iconLabel:Y(`person.title`),onClick:n})]})}
function r1({one:e,past:t}){return p(B,{children:[p(`p`,{class:`notice quiet`,children:[p(`span`,{class:`grow`,children:Y(`past.title`,{service:b(t.service),day:ce(t.started)})}),p(P,{small:!0,onClick:()=>e.past.value=null,children:Y(`past.back`)})]}),p(i1,{session:t.session,through:e.through},t.session)]})}
function i1({session:e,through:t}){let n=I(null)
,r=I(``)
;return q(()=>(tc(e,t).then(e=>n.value=e,e=>r.value=e instanceof oa?mr(e.details):String(e)),()=>n.peek()?.dispose()),[e]),n.value?p(fo,{model:n.value,describe:fg,through:t}):p(`p`,{class:`roll waits`,role:`status`,children:r.value||Y(`past.loads`)})}
var a1=5
,o1=8e3
;function s1(e,t){let n=I(``)
,r=t.length>0?document.querySelector(`#write`):null
,i=r?.value===e.value?r.selectionStart:e.value.length
,a=n.value===e.value?void 0:s_(e.value.slice(0,i))
,o=a===void 0?[]:f(c_(a,t).map(e=>({...e,value:e.agent,label:e.nick||e.agent})),a).slice(0,a1)
,s=n=>{r&&n&&(r.setRangeText(`${n_(n,t)} `,i-(a?.length??0),i,`end`),e.value=r.value,c.moveTo(0))
}
,c=ue({id:`mentions`,count:o.length,picks:({key:e})=>e===`Enter`||e===`Tab`,onPick:e=>s(o[e]),onDismiss:()=>n.value=e.value})
;return{onKey:e=>o.length>0&&!e.isComposing&&!e.altKey&&c.onKey(e),suggestions:o.length>0&&p(`div`,{id:`mentions`,class:`menu choices`,role:`listbox`,"aria-label":Y(`mention.title`),children:o.map((e,t)=>p(`div`,{...c.option(t),children:[p(`bdi`,{children:e.label}),` `,p(`span`,{class:`soft small-text`,children:e.agent})]},e.agent))}),list:c.activeId?{id:`mentions`,row:c.activeId}:void 0}}
function c1({one:{model:e},me:t}){let n=e instanceof ne?Object.entries(e.composing.value):[]
,r=new Set([...n.filter(([,e])=>z.value-e<o1).map(([e])=>e),...[...e.typists.value.keys()].flatMap(t=>e.party(t)?.agent??[])])
;r.delete(t);
let i=[...r].map(e=>O(A(e))).join(`, `)
;return p(`div`,{"aria-live":`polite`,children:i&&p(`p`,{class:`notice replying`,children:Y(`sheet.replying`,{names:i,count:r.size})})})}
var l1=e=>JSON.parse(e)
;function u1({name:e}){return p(`p`,{class:`row grow`,children:[p(te,{}),p(`span`,{class:`cut`,dir:`auto`,children:e})]})}
function d1({file:e}){return e.value?p(`div`,{class:`row attached`,children:[p(u1,{name:l1(e.value)[1]}),p(P,{bare:!0,small:!0,iconLabel:Y(`responses.noFile`),icon:J,onClick:()=>e.value=``})]}):null}
var f1={choices:5,letters:24}
;function p1(e,t){if(e)return JSON.parse(e);let n=t.split(`
`).map(e=>e.trim()).filter(Boolean)
;if(n.length)return{type:n.length<=f1.choices&&n.every(e=>e.length<=f1.letters)?`quick_replies`:`list`,items:n.map((e,t)=>({id:String(t+1),title:e}))}}
function m1(e,t){return!t||![`quick_replies`,`list`].includes(t.type)||ss(e,t)!==e?e:`${e}
${cs(t.items.map(({title:e=``})=>e))}`}
function h1({shown:e,lines:t,isOpen:n}){let r=p1(e.value,t.value)
;return!r&&!n.value?null:p(`div`,{class:`beside`,children:[e.value&&r?p(us,{content:r}):p(`textarea`,{name:`choices`,class:`field`,dir:`auto`,rows:3,"aria-label":Y(`choices.lines`),placeholder:Y(`choices.lines`),value:t.value,ref:e=>{e&&!t.peek()&&e.focus()
},onInput:({currentTarget:e})=>{t.value=e.value
}}),p(P,{bare:!0,small:!0,iconLabel:Y(`choices.drop`),icon:J,onClick:()=>{e.value=``,t.value=``,n.value=!1
}})]})}
var g1=/!\[([^\]\n]*)\]\(file:(\d+)\)/g
,_1=(e,t)=>e.replace(g1,(e,n,r)=>t(Number(r))?`![${n}](file:${t(Number(r))})`:``)
,e0=class{constructor(e,t,n=`all`){let r=n=>tr(e,`${t}.${n}`)
;this.scope=t,this.text=r(n),this.listed=r(`files.${n}`),this.file=r(`file`),this.content=r(`content`),this.chosen=r(`email`),this.attempt=r(`attempt`)
}
get files(){return dn(this.listed.value)}
get options(){return JSON.parse(this.chosen.value||`{}`)}
get parts(){return[this.text,this.listed,this.file,this.chosen].map(({value:e})=>e)}
keyOf(e=null){let[t=``,n]=this.attempt.value.split(`
`)
;return n===JSON.stringify([this.parts,e])?t:``}
header(e=null){let t=this.keyOf(e)||rt()
;return this.attempt.value=`${t}
${JSON.stringify([this.parts,e])}`,{"Idempotency-Key":t}}
change(e){this.chosen.value=JSON.stringify({...this.options,...e})
}
addFiles(e,t){let n=e.map(e=>({...gn(e),...t?.(e)&&{isInline:!0}}))
;this.listed.value=ri([...this.files,...n])
}
get deleted(){let e=[...this.text.value.matchAll(g1)].map(([,,e])=>Number(e)-1)
;return this.files.flatMap(({isInline:t},n)=>t&&!e.includes(n)?n:[])}
dropDeleted(){for(let e
 of this.deleted.reverse())this.removeFile(e)
}
removeFile(e){this.listed.value=ri(this.files.filter((t,n)=>n!==e)),this.text.value=_1(this.text.value,t=>t===e+1?0:t>e?t-1:t),rr()
}
takeFiles(){let{files:e}=this
;return this.listed.value=``,e}
clear(){for(let e
 of[this.text,this.listed,this.file,this.chosen,this.attempt])e.value=``
}
restore([e=``,t=``,n=``,r=``]){let i=dn(t)
;this.text.value=[e,_1(this.text.value,e=>e+i.length)].filter(Boolean).join(`
`),this.listed.value=ri([...i,...this.files]),this.file.value||=n,this.chosen.value||=r
}
}
;function t0(e,t){let n=e.written(`all`)
,{parts:r}=n
;n.clear(),e.trouble.value=``,n0(e,{after:t-1,parts:r})
}
function n0(e,t){let n=e.draft(`sent`)
;n.value=JSON.stringify([...JSON.parse(n.value||`[]`),t]),r0(e)
}
function r0(e){let{model:t}=e
,n=e.draft(`attempt`).value&&!e.isSending.value&&e.written(`all`).keyOf()
,r=n&&t.events.value.find(({id:e})=>e===n)
;r&&t0(e,r.seq);
let i=e.draft(`sent`)
;if(!i.value)return;let{deliveries:a}=ns(t).value
,o=t.events.value.filter(({seq:n,by:r,by_staff:i})=>a.has(n)&&(i===e.agent||t.isMine(r)))
,s=JSON.parse(i.value).filter(({after:n,scope:r,parts:i})=>{let[s,...c]=o.filter(({seq:e})=>e>n)
,{status:l=`sending`,reason:u}=a.get(s?.seq??0)??{}
;if(l!==`skipped`||u!==`cancelled`)return[`sending`,`retrying`].includes(l)&&!e.facts.value.isClosed;(r?new e0(e.store,r):e.written(`all`)).restore(i),e.to.value=`all`,r&&(e.trouble.value=Y(`write.forwardUndone`));
let d=s&&`envelope`in s?[]:c.slice(0,dn(i[1]??``).length+ +!!i[2])
;for(let{seq:e}
of d)a.get(e)?.status===`sending`&&t.thread.post({op:`retract`,seq:e});
return!1})
,c=i.value
;i.value=s.length?JSON.stringify(s):``,i.value!==c&&rr()
}
var i0=(e,t)=>e.facts.peek().inbox?{unless_answered:!0,after:t}:void 0
,a0=({facts:e})=>e.value.inbox?e.value.channel:``
;function o0({model:e,facts:t}){let n=e.outbox.value.flatMap(({frame:e,state:t})=>e.op===`data`&&t!==`refused`?e.set?.[`staff.email_cc`]??[]:[])
;return uo(n.at(-1)??t.value.data[`staff.email_cc`]).filter(co)}
async function s0(e,t){let n=t.channel?.kind===`email`?await c0(e,t):null
,r=n??await l0(e,t)
;return r&&t.next&&!n&&e.finishAfterReply(t.next,t.after),r}
async function c0(e,t){if(e.draft(`all`).value=t.text,e.isSending.peek())return!1;e.isSending.value=!0;
try{return await(await F(async()=>{let{sendWholeReply:e}=await import(`./email-email.js`)
;return{sendWholeReply:e}},__vite__mapDeps([15,1,2,4,5,6,7,8,16,17]),import.meta.url)).sendWholeReply(e,t)}finally{e.isSending.value=!1
}}
async function l0(e,{text:t,channel:n,after:r}){let[i,a,o]=[e.draft(`quote`).value,e.written(`all`),i0(e,r)]
,s=a.files.length>0
,c={after:e.lastShown,parts:a.parts}
,l=p1(e.draft(`content`).value,e.draft(`choices`).value)
,u=n?.kind===`email`&&n.cc?{cc:o0(e)}:{}
,d={audience:`all`,...i&&{reply_to:Number(i)},...o,...u,...l&&{content:l}}
,f=m1(t,l).trimStart()&&e.model.send(m1(t,l),d)
;for(let t
 of[`all`,`began`,`quote`,`content`,`choices`])e.draft(t).value=``;
let p=(await Promise.all([u0(e,a,`all`,o),d0(e,f)])).every(Boolean)
;return p&&n?.kind===`email`&&n0(e,c),s&&rr(),p}
async function u0(e,t,n=`all`,r){n===`all`&&t.file.value&&(e.model.files?.addFromResponse(...l1(t.file.value),r),t.file.value=``);
let i=t.takeFiles()
,a=await Promise.all(i.map(pr))
,o=i.find((e,t)=>!a[t])
;return o&&(e.trouble.value=Y(`write.lostFile`,{file:O(o.name)})),e.model.files?.add(a.filter(e=>!!e),n,r),await d0(e,``)&&!o}
function d0({model:e},t){let n=()=>e.thread.outbox.find(({frame:e})=>e.id===t)
,r=n()
;return new Promise(t=>{let i=K(()=>{e.outbox.value;
let[a,o]=[n(),e.files?.uploads.value??[]]
,s=!a&&!!r&&!r.tried||a?.state===`refused`||o.some(({error:e})=>e)
;!s&&(a||o.length>0)||(queueMicrotask(()=>i()),t(!s))
})
})}
var f0=36e5
,p0=W([])
,m0=(e,{kind:t,value:n})=>`${e.session} ${t} ${n}`
,h0=e=>JSON.parse(e.draft(`macro`).value||`[]`)
,g0=(e,t)=>e.draft(`macro`).value=t.length?JSON.stringify(t):``
,_0=(e,t)=>g0(e,h0(e).filter(n=>m0(e,n)!==m0(e,t)))
,ev=({kind:e})=>e===`snooze`||e===`complete`
,tv=({model:e})=>e.outbox.value.some(({frame:e,state:t})=>e.op===`send`&&t===`refused`)
,nv=e=>h0(e).filter(t=>!p0.value.includes(m0(e,t)))
;function rv(e,{kind:t,value:n},r,i){return t===`add`||t===`remove`?e.request({op:`tags`,[t]:[n]}):t===`complete`?e.complete({after:r,with_reply:i}):t===`snooze`?e.park({after:r,...n&&{due:new Date(rn.now()+Number(n)*f0-6e4).toISOString()}}):e.request({op:`transfer`,[t]:n}),d0(e,e.model.thread.outbox.at(-1)?.frame.id??``)}
async function iv(e,t){let n=t.next?[{kind:t.next===`park`?`snooze`:`complete`,value:``}]:[]
,r=[...nv(e).filter(e=>!(t.next&&ev(e))),...n]
,i=r.map(t=>m0(e,t))
,a=t.text.trim()!==``||e.written(`all`).files.length>0
;if(a||!tv(e)){p0.value=[...p0.value,...i],g0(e,r.map(e=>({...e,isTried:!0})));
try{if(a&&!await s0(e,{...t,next:null}))return;for(let n
 of r){if(!await rv(e,n,t.after,a))return;_0(e,n)
}}finally{p0.value=p0.value.filter(e=>!i.includes(e))
}}}
function av({one:e}){let t=nv(e)
;if(t.length===0)return null;let n=t.some(({isTried:e})=>e)
;return p(`div`,{class:`tags macro`,role:n?`alert`:`status`,children:[p(`span`,{class:`small-text ${n?`failed`:`soft`}`,children:cc(n?tv(e)?`macro.held`:`macro.notDone`:`macro.also`)}),t.map(t=>{let n=lc(t)
,r=dc(t,e.facts.value.unit)||t.kind===`snooze`&&!e.canPark
;return p(`span`,{class:`chip ${r?`impossible`:``}`,children:[p(`span`,{class:`cut`,children:r?cc(`macro.impossible`,{step:n}):n}),p(`button`,{type:`button`,"aria-label":cc(`macro.drop`,{step:n}),onClick:()=>_0(e,t),children:p(J,{size:`small`})})]},n)})]},n)}
var ov=e=>e.match(/(?:^|\n)\/([^\n/]*)$/)?.[1]??null
,sv=(e,t)=>e.replace(/\/[^\n/]*$/,()=>t)
,cv=class{constructor(e,t=``){this.found=W(null),this.at=W(0),this.typed=null,this.answer=Promise.resolve(),this.session=e,this.channel=t
}
look(e){e!==this.typed&&(this.typed=e,this.at.value=0,e===null?this.found.value=null:this.answer=this.ask(e))
}
async take(){return await this.answer,this.found.value?.[this.at.value]}
async ask(e){let{responses:t}=await L(`GET /v1/responses`,{query:{session:this.session,channel:this.channel,q:e}}).catch(()=>({responses:[]}))
;e===this.typed&&(this.found.value=t)
}
}
,lv=`responses`
;function uv(e,{text:t,shown:n,file:r,macro:i,isOn:a},o=``){let s=oi(()=>new cv(e,o),[e,o])
,c=a?ov(t.value):null
;q(()=>s.look(c),[s,c]);
let l=oi(()=>{let e=!1
,a=!1
,o=async()=>{e=!0,s.look(ov(t.peek()));
let o=await s.take()
;o&&(t.value=sv(t.peek(),o.text),n.value=o.content?JSON.stringify(o.content):``,o.file&&(r.value=JSON.stringify([o.name,o.file])),i&&o.effects&&(i.value=JSON.stringify(uc(o.effects)))),o&&a&&setTimeout(()=>document.querySelector(`#write`)?.form?.requestSubmit()),e=!1,a=!1
}
;return(t,n)=>{n&&e?a=!0:o()
}},[s,t,n,r,a])
,u=s.found.value?.length??0
,d=ue({id:lv,count:u,at:s.at,picks:ds,onPick:l,followsPointer:!0})
;return{finder:s,list:d,onKey:e=>a&&ov(t.peek())!==null&&s.found.peek()?.length!==0&&d.onKey(e)}}
var dv=({effects:e})=>uc(e).map(lc).join(` · `)
;function fv({found:e,list:t,customer:n,channel:r,hasSteps:i}){let a=e[t.active]
;return p(`div`,{class:`responses`,children:[p(`div`,{id:lv,role:`listbox`,"aria-label":Y(`responses.title`),class:`found`,children:[e.map((e,n)=>p(`div`,{class:`response`,...t.option(n),children:[p(`b`,{class:`cut`,dir:`auto`,children:e.shortcut??e.name}),p(`span`,{class:`cut soft`,dir:`auto`,children:e.text||i&&dv(e)})]},e.name)),!e.length&&p(`p`,{class:`soft`,children:Y(`responses.none`)})]}),a&&p(pv,{one:i?a:{...a,effects:void 0},customer:n,channel:r})]})}
function pv({one:e,customer:t,channel:n}){let{text:r,content:i,file:a,effects:o}=e
,s=n?.capabilities&&eo(r,i,n.capabilities)
;return p(`div`,{class:`preview`,children:[r&&p(`p`,{class:`small-text soft`,children:Y(`responses.seen`,{name:t})}),r&&!s&&p(`div`,{class:`message mine last`,children:p(`div`,{class:`what`,children:[p(is,{text:i?ss(r,i):r,markdown:!n||n.kind===`email`}),i&&p(us,{content:i}),a&&p(u1,{name:a})]})}),n&&p(ga,{channel:n,text:r,content:i,hasFile:!!a}),o&&p(`p`,{class:`small-text`,children:`${cc(`macro.also`)} ${dv(e)}`}),p(`p`,{class:`small-text soft how`,children:[p(`kbd`,{children:`↑`}),` `,p(`kbd`,{children:`↓`}),` `,Y(`commands.choose`),` `,p(`kbd`,{children:`Enter`}),` `,Y(`responses.take`)]})]})}
function mv({desk:e,one:t,name:n,channel:r}){let{audience:i,inbox:a,unit:o,service:s,phase:c}=t.facts.value
,l=c!==`open`
,u=l||i!==`all`
,d=u?`staff`:t.to.value
,f=d===`staff`
,m=r?.kind===`email`&&!f
,h=m&&t.isSending.value
,g=O(n)
,_=I(!1)
,v=t.draft(d)
,[y,b,x]=[t.draft(`content`),t.draft(`choices`),t.draft(`file`)]
,{finder:S,list:C,onKey:w}=uv(t.session,{text:v,shown:y,file:x,macro:t.draft(`macro`),isOn:!f})
,T=!f&&nv(t).length>0
,E=S.found.value
,ee=t.draft(`quote`)
,D=t.written(d)
,{files:ne}=D
,re=ts(r)
,k=f?null:re
,ie=r?.templates.length&&!f?()=>t.dialog.value=`template`:void 0
,ae=f?void 0:p1(y.value,b.value)
,oe=t.canPark&&!f&&!k
,se=!!a&&oe
,ce=f&&(a||dt(s)?.inbox)
;ia(e=>ce?[``,...o_(v.value,e)]:[],o);
let le=ce?t_(o).filter(({agent:t})=>t!==e.agent):[]
,ue=s1(v,le)
,de=i_(v.value,le).map(A).join(`, `)
,fe=_r(null)
,j=e=>{fe.current=e,document.querySelector(`#write`)?.form?.requestSubmit(),fe.current=null
}
,M=function(e){let t=e.draft(`began`)
,n=e.draft(`all`).value.trim()!==``||e.written(`all`).files.length>0
;return ui(()=>{t.value=n?t.value||String(e.lastShown):``
}),()=>Math.min(Number(t.value)||1/0,e.lastShown)}(t)
,pe=oi(M,[t.dialog.value])
;ui(()=>{e.wantsToWrite&&document.getElementById(`write`)?.focus()
},[]);
let me=e=>{if(t.fresh.value=void 0,t.trouble.value=``,_.value=!1,!f)return void(T?iv:s0)(t,{text:e,channel:r,after:M(),next:fe.current});let n=i_(e,le)
;e&&(a||l||n.length>0)?t.model.thread.post({op:`note`,text:e,mentions:n}):e&&t.model.send(e,{audience:d}),ne.length&&u0(t,D,d).then(rr)
}
;return ui(()=>{u&&(t.to.value=t.draft(`staff`).value?`staff`:`all`)
},[u,v.value]),p(`div`,{class:`writes`,children:[k&&p(fa,{obstacle:k,onTemplate:ie}),t.hasModel&&!E&&!l&&p(sf,{one:t,onSend:f||k?void 0:me}),E&&p(fv,{found:E,list:C,customer:g,channel:r,hasSteps:!0}),p(c1,{one:t,me:e.agent}),ue.suggestions,p(os,{id:`write`,class:f?`whispers`:``,draft:v,onKey:e=>{if(ue.onKey(e)||w(e)||m&&!e.altKey&&!e.ctrlKey&&!e.metaKey)return!0;if(ds(e)&&(k||e.target.form?.reportValidity()===!1))return e.preventDefault(),!0;let t=e.isComposing?void 0:ol(e)?.name
;return!(t===`sendAndPark`&&oe)&&!(t===`sendAndComplete`&&se)?!1:(e.preventDefault(),j(t===`sendAndPark`?`park`:`conclude`),!0)},list:C.activeId?{id:lv,row:C.activeId}:ue.list,disabled:k===`optedOut`,hint:f?Y(le.length?`mention.hint`:`write.whisperHint`):m&&!gp()?_a(`email.hint`):ot(`write.hint`),hasFiles:ne.length>D.deleted.length||T,readOnly:h,onSend:me,onTyping:n=>{f||e.socket.send({op:`typing`,session:t.session,on:n})
},before:p(B,{children:[p(`div`,{class:`row`,children:[p(`fieldset`,{class:`switch`,children:[p(`legend`,{class:`unseen`,children:Y(`write.to`)}),!u&&p(hv,{one:t,to:`all`,label:Y(`write.toCustomer`,{name:g})}),p(hv,{one:t,to:`staff`,label:Y(`write.toColleagues`),isOnly:u})]}),p(`span`,{class:`grow`}),f&&p(`span`,{class:`small-text soft cut`,children:de?Y(`mention.notifies`,{names:de}):Y(`write.unseen`,{name:g})})]}),!f&&p(mo,{model:t.model,channel:r,data:t.facts.value.data,children:r?.cc&&p(mf,{one:t})}),ee.value&&!f&&p(`div`,{class:`row quoting`,children:[p(rs,{model:t.model,seq:Number(ee.value)}),p(P,{bare:!0,small:!0,icon:J,iconLabel:_a(`quote.drop`),onClick:()=>ee.value=``})]})]}),after:p(B,{children:[!f&&p(h1,{shown:y,lines:b,isOpen:_}),!f&&p(d1,{file:x}),!f&&p(av,{one:t}),m?p(ff,{draft:D,channel:a0(t),model:t.model,isReply:!0,isSending:h,onRemove:()=>t.trouble.value=``}):p(oc,{files:ne,onRemove:e=>D.removeFile(e)}),p(ea,{text:t.trouble.value}),r&&!f&&!m&&!k&&p(B,{children:[p(ga,{channel:r,text:v.value,content:ae,hasFile:x.value!==``||ne.length>0}),p(oo,{channel:r,text:v.value,content:ae})]}),p(`div`,{class:`row tools`,children:[!k&&!l&&!m&&p(fs,{model:t.model,onFiles:e=>{D.addFiles(e),document.getElementById(`write`)?.focus()
},low:!0}),!f&&!m&&k!==`optedOut`&&p(B,{children:[p(P,{bare:!0,small:!0,icon:ni,iconLabel:Y(`responses.open`),onClick:()=>{E||(v.value+=v.value?`
/`:`/`),document.getElementById(`write`)?.focus()
}}),p(P,{bare:!0,small:!0,iconLabel:Y(`choices.open`),icon:pn,"aria-pressed":_.value,onClick:()=>_.value=!_.value})]}),ie&&!k&&p(P,{bare:!0,small:!0,icon:te,iconLabel:_a(`template.title`),onClick:ie}),p(`span`,{class:`grow small-text soft cut key-hint`,children:!u&&!oe&&!k&&Y(f?`write.back`:`write.how`,{key:X(`whisper`)})}),oe&&p(P,{bare:!0,small:!0,class:`send-and-park`,title:X(`sendAndPark`),onClick:()=>j(`park`),children:p(`span`,{class:`cut`,children:Y(`park.send`)})}),se&&p(P,{bare:!0,small:!0,class:`send-and-park`,title:X(`sendAndComplete`),onClick:()=>j(`conclude`),children:p(`span`,{class:`cut`,children:Y(`finish.send`)})}),p(P,{type:`submit`,primary:!0,small:!0,class:`send`,disabled:k!==null,children:[f?Y(`write.whisper`):ot(h?`talk.sending`:`write.send`),` `,p(hn,{mirror:!0})]})]})]})}),r&&t.dialog.value===`template`&&p(ha,{templates:r.templates,onSend:e=>t.model.thread.post({op:`send`,...e,...i0(t,pe)}),onClose:()=>t.dialog.value=null})]})}
function hv({one:e,to:t,label:n,isOnly:r}){return p(`label`,{children:[p(`input`,{type:`radio`,name:`audience`,value:t,checked:r||e.to.value===t,onChange:()=>e.to.value=t}),t===`staff`&&p(ai,{size:`small`}),p(`span`,{class:`cut`,children:n})]})}
var gv={transfer:`transfer.go`,conclude:`finish.go`,leave:`more.leave`,close:`more.close`,pull:`assign.me`,accept:`offer.accept`,consult:`invite.go`,end_consult:`colleague.remove`,park:`park.go`,tags:`tags.title`}
,_v=(e,{frame:t})=>t.op===`consult`||t.op===`transfer`?mm(e):mr(e)
;function ey(e){let t=gv[e.frame.op]
;return go(e)??(t?Y(t):e.frame.op)}
var ty=`conversation-tags`
;function ny({desk:e,one:t,onPerson:n}){let{model:r}=t
,{service:i,queue:a,phase:o,thread:c,audience:l,data:u,wasMentioned:d,isClosed:f}=t.facts.value
,m=ao(r)
;iy(t);
let h=o===`open`&&l===`all`
,g=e=>{t.to.value=`all`,t.draft(`quote`).value=String(e),document.getElementById(`write`)?.focus()
}
,{name:_}=t
,v=fl(t.facts.value)
,y=v&&t.facts.value.inbox?.reply_due
,x=()=>t.dialog.value=null
,S=$.value===`all`&&!e.isActive(t.session)&&s.value.q
,w=[i&&b(i),a&&C(a)].filter((e,t,n)=>e&&n.indexOf(e)===t)
;return p(`section`,{class:`sheet`,"aria-label":Y(`sheet.title`,{name:_}),children:[p(n1,{desk:e,one:t,onPerson:n}),p(`div`,{class:`about`,children:[p(po,{channel:t.facts.value.channel}),m?.kind===`email`&&p(`bdi`,{class:`address cut`,children:ho(m.address)}),u[`system.spam_suspected`]&&p(`b`,{class:`suspected`,title:_a(`email.spamWhy`),children:_a(`email.spam`)}),fe(u)&&p(`span`,{class:`left-message`,children:Y(`sheet.leftMessage`)}),p(`span`,{class:`soft cut`,children:w.join(`, `)}),p(ay,{desk:e,one:t}),p(`span`,{class:`grow`}),y&&p(`span`,{class:`soft`,children:Y(`sheet.replyDue`,{due:M(y)})})]}),S&&p(cp,{one:t,q:S}),c&&p(_m,{one:t,thread:c}),t.past.value?p(r1,{one:t,past:t.past.value}):p(fo,{model:r,describe:o===`reading`?nc:fg,canWrite:h||!!t.facts.value.completing,onQuote:h&&m?.capabilities?.quotes?g:void 0,Below:t.hasModel?lf:void 0,prefersText:!!S,unread:t.fresh.value,pinned:t.pinned.value,through:t.through,children:[p(ic,{model:r}),p(sc,{model:r,explain:_v,describeWrite:ey,onEdit:(e,n)=>t.writeAgain(e,n),actions:e=>p(sy,{one:t,entry:e})}),p(ms,{model:r,explain:mr})]}),!t.past.value&&p(uf,{desk:e,one:t}),p(cy,{desk:e,one:t}),o!==`open`&&p(sg,{desk:e,one:t}),(o===`open`||d&&!f)&&p(ry,{desk:e,one:t,channel:m}),o===`done`&&t.isHeld&&p(og,{one:t}),v&&t.dialog.value===`invite`&&p(af,{one:t,onClose:x}),v&&t.dialog.value===`park`&&p(_f,{one:t,onClose:x}),v&&m&&t.dialog.value===`merge`&&p(ip,{desk:e,one:t,address:m.address,onClose:x}),t.dialog.value===`routing`&&p(ap,{session:t.session,name:_,onClose:x})]})}
function ry({desk:e,one:t,channel:n}){let r=(ie(t.facts.value.channel)?.kind??`email`)===`email`
;return n===void 0&&r?p(`p`,{class:`done`,children:Q(`loading`)}):p(mv,{desk:e,one:t,name:t.name,channel:n??null})}
function iy(e){let{last:t,customer:n,inbox:r,channel:i}=e.facts.value
,a=(r||i)&&t?.by===n?t.seq:0
;q(()=>{let t=requestAnimationFrame(()=>{let t=document.querySelector(`.sheet .log [data-seq="${a}"]`)
,n=t?.closest(`.roll`)
;!t||!n||e.pinned.peek()||t.clientHeight<n.clientHeight/2||t.getBoundingClientRect().top>=n.getBoundingClientRect().top||(n.dispatchEvent(new Event(`scroll`)),t.scrollIntoView(),n.dispatchEvent(new Event(`scroll`)))
})
;return()=>cancelAnimationFrame(t)},[a])
}
function ay({desk:e,one:t}){let{tags:n,unit:i,phase:a,isClosed:o,completing:s}=t.facts.value
,c=a===`open`||a===`wrap-up`||!!s
;return p(rc,{id:ty,label:Y(`tags.title`),addLabel:Y(`tags.add`),tags:n,available:r(i),onChange:c?e=>t.request({op:`tags`,...e}):o&&E()?n=>R(`POST /v1/sessions/{session}/tags`,{path:{session:t.session},body:{id:rt(),...n}}).then(()=>t.readLateEvents()).catch(t=>e.trouble.value=fn(t)):void 0})}
var oy=[410,413,422]
;function sy({one:e,entry:t}){let{state:n,tried:r,frame:i,refusal:a}=t
;return i.op===`send`?n===`refused`&&!oy.includes(a?.status??0)?p(P,{small:!0,onClick:()=>e.model.resend(t),children:Y(a?.code===`already_answered`?`pending.anyway`:`pending.again`)}):n!==`sending`||r?null:p(P,{bare:!0,small:!0,onClick:()=>e.writeAgain(e.model.withdraw(t),t),children:Y(`pending.back`)}):null}
function cy({desk:e,one:t}){let{closesAt:n,phase:r,here:i,customer:a,email:o,inbox:s,parked:l}=t.facts.value
,u=n?Math.max(0,(Date.parse(n)-z.value)/1e3):0
;return li.value?r===`open`?s&&l?p(`p`,{class:`notice quiet`,children:[p(`span`,{class:`grow`,children:Y(`done.parked`,{due:M(l.due)})}),p(P,{bare:!0,small:!0,onClick:()=>void e.pull(t.session,s.assignee),children:Y(`workbin.resume`)}),p(dg,{desk:e,one:t})]}):pl(t.facts.value)?p(`p`,{class:`notice quiet`,children:[p(`span`,{class:`grow`,children:[p(`b`,{children:[Q(`withBot`),`.`]}),` `,Q(`withBot.hint`)]}),p(P,{bare:!0,small:!0,onClick:()=>void e.pull(t.session,null),children:Q(`takeOver`)})]}):ml(t.facts.value)?p(`p`,{class:`notice overdue`,children:[p(c,{}),Y(`sheet.overdue`,{name:O(t.name)})]}):n?p(`p`,{class:`notice`,children:Y(`sheet.closes`,{time:ln(u)})}):i.get(a)?.away?p(`p`,{class:`notice quiet`,children:[p(o?fi:ai,{}),Y(o?`sheet.awayEmail`:`sheet.away`,{name:O(t.name),email:O(o?.address??``)})]}):null:null:p(`p`,{class:`notice`,role:`status`,children:[p(ir,{}),p(`span`,{children:[p(`b`,{children:Y(`lost.since`,{time:ae(pi.value)})}),` `,Y(`lost.writeOn`)]})]})}
function ly(e){let{value:t}=e.facts
,n=fl(t)&&he()&&!t.inbox
,i=(t.phase===`open`||t.phase===`wrap-up`)&&r(t.unit).length>0
,a=n?t.consults.filter(({agent:e})=>e):[]
;return[n&&{label:Y(`invite.long`),icon:d,key:`invite`,run:()=>e.dialog.value=`invite`},e.canPark&&{label:Y(`park.long`),icon:ca,key:`park`,run:()=>e.dialog.value=`park`},i&&{label:Y(`tags.add`),icon:nn,key:`tag`,run:()=>T(`conversation-tags`)},...a.flatMap(t=>tf(e,t)).map(({label:e,run:t})=>({label:e,run:t,icon:an}))].filter(e=>e!==!1).map(e=>({...e,group:`here`}))}
function uy(e){let t={name:``,identifiers:[]}
;return!he()||to(j.value?.channels,t).length===0?[]:[{group:`others`,label:_a(`new.title`),icon:oe,run:()=>e.newMessage.value=t}]}
var dy=[`break`,`lunch`,`after call work`,`training`]
;function fy(e){let t={break:`reason.break`,lunch:`reason.lunch`,"after call work":`reason.after`,training:`reason.training`,no_answer:`reason.noAnswer`}
;return Object.hasOwn(t,e)?Y(t[e]):e}
var py=()=>j.value?.reasons.length?j.value.reasons:dy
;function my({desk:e,onCommands:t}){let{value:n}=e.own
,{value:r}=e.wanted
,i=n?.state===`ready`
,a=e.socket.state.value===`connected`&&!r
,o=(r??n?.state)===`ready`?Y(`own.ready`):Y(`own.notReady`)
,s=!i&&n?.reason&&!r?`: ${fy(n.reason)}`:``
,c=k()?_(e.agent):void 0
,l=c?tn(c):``
,u=!i&&l||`${o}${s}`
,d=I(!1)
,f=I(!1)
;return p(`header`,{children:[p(`span`,{class:`own`,children:[p(P,{id:`ready`,small:!0,"aria-pressed":i,title:Y(i?`own.rest`:`own.go`),onClick:()=>{_d(),e.go(i?`not_ready`:`ready`)
},children:[p(`span`,{class:`dot ${i&&a?`on`:``}`}),p(`span`,{class:`cut`,children:a||!n?p(`b`,{children:u}):Y(`own.unsure`,{state:u})})]}),p(g,{label:Y(`own.menu`),icon:w,children:[p(P,{bare:!0,onClick:()=>void e.go(`ready`),children:Y(`own.ready`)}),py().map(t=>p(P,{bare:!0,onClick:()=>void e.go(`not_ready`,t),children:[Y(`own.notReady`),`: `,fy(t)]},t)),c&&p(P,{bare:!0,onClick:()=>d.value=!0,children:l||Y(`away.go`)}),E()&&p(P,{bare:!0,onClick:()=>f.value=!0,children:Y(`own.notifications`)})]})]}),d.value&&p(ep,{agent:e.agent,onClose:()=>d.value=!1}),f.value&&p(mp,{onClose:()=>f.value=!1}),p(`span`,{class:`grow`}),uy(e).map(({label:e,run:t})=>p(P,{bare:!0,small:!0,icon:ft,iconLabel:Y(`list.compose`),onClick:t},e)),p(P,{bare:!0,small:!0,class:`commands`,icon:un,onClick:t,children:[p(`span`,{class:`unseen`,children:Y(`commands.title`)}),p(`kbd`,{children:X(`commands`)})]})]})}
function hy({desk:e}){let{state:t,reason:n}=e.own.value??{}
;return t!==`not_ready`||n!==`no_answer`?null:p(`div`,{class:`no-answer`,role:`alert`,children:[p(`p`,{children:Y(`own.noAnswer`)}),p(P,{small:!0,disabled:e.wanted.value!==null,onClick:()=>void e.go(`ready`),children:Y(`own.go`)})]})}
var gy=()=>document.getElementById(`write`)?.focus()
;function _y(e,t){return[...e2(e,t),...t2(e,t),...n2(e),...uy(e),...function(e){let t=e.lists.assigned.value.filter(({status:e})=>e===`parked`)
,r=(t,r)=>({session:i,nick:a})=>({group:`others`,label:Y(t,{name:n(a,i)}),icon:r,run:()=>void e.pull(i)})
;return[...t.map(r(`workbin.resumeWhom`,ca)),...im(e).map(r(`pull.takeWhom`,_e))]}(e)]}
function e2(e,t){let{value:n}=e.current
;if(!n)return[];let{phase:r,inbox:a}=n.facts.value
,o=fl(n.facts.value)
;return[o&&{group:`here`,label:Y(a?`assign.title`:`transfer.long`),icon:_i,key:`transfer`,run:()=>T(`transfer`)},o&&{group:`here`,label:Y(`write.toColleagues`),icon:ai,key:`whisper`,run:()=>function(e){let{value:t}=e.current
;t&&(t.to.value=t.to.value===`staff`?`all`:`staff`),gy()
}(e)},(o||r===`wrap-up`)&&{group:`here`,label:Y(`finish.long`),icon:v,key:`finish`,run:r2},...ly(n),o&&!!a&&{group:`here`,label:Y(`finish.spam`),icon:i,run:()=>n.complete({spam:!0})},o&&!a&&{group:`here`,label:Y(`more.close`),icon:J,run:()=>n.model.thread.post({op:`close`})},r===`open`&&!a&&{group:`here`,label:Y(o?`more.leave`:`more.leaveCoaching`),icon:de,run:()=>n.leave()},{group:`here`,label:Y(`person.long`),icon:sn,key:`person`,run:()=>t.showPerson()},r===`done`&&{group:`here`,label:Y(`done.close`),icon:J,run:()=>e.close(n.session)}].filter(e=>e!==!1)}
function t2(e,t){let[r]=e.offers.value
,i=r?n(r.nick,r.session):``
;return[r!==void 0&&{group:`self`,label:Y(`offer.acceptWhom`,{name:i}),icon:v,key:`accept`,run:()=>e.accept(r)},r!==void 0&&{group:`self`,label:Y(`offer.declineWhom`,{name:i}),icon:J,key:`decline`,run:()=>e.decline(r)},{group:`self`,label:Y(`own.toggle`),icon:_e,key:`ready`,run:()=>function(e){e.go(e.own.value?.state===`ready`?`not_ready`:`ready`)
}(e)},...py().map(t=>({group:`self`,label:`${Y(`own.notReady`)}: ${fy(t)}`,icon:_e,run:()=>void e.go(`not_ready`,t)})),...Object.keys(hd).filter(e=>e!==gd.value).map(e=>({group:`self`,label:Y(`sound.${e}`),icon:lr,run:()=>function(e){gd.value=e,md.set(`loudness`,e),ad(hd[e])
}(e)})),{group:`self`,label:Y(`keys.title`),icon:pn,key:`keys`,run:t.showKeys},{group:`self`,label:Y(`own.signOut`),icon:hn,run:()=>void di()}].filter(e=>e!==!1)}
function n2(e){let t=t=>()=>{let n=e.lists.near(t)
;n&&e.choose(n)
}
,r=e.held.value.map(t=>{let{last:n}=t.facts.value
,r=n?`, ${n.text.slice(0,60)}`:``
;return{group:`others`,label:`${t.name}${r}`,icon:na,run:()=>e.choose(t.session)}})
;return[{group:`others`,label:Y(`keys.next`),icon:w,key:`next`,run:t(1)},{group:`others`,label:Y(`keys.previous`),icon:aa,key:`previous`,run:t(-1)},...r,...e.lists.assigned.value.map(({session:t,nick:r,subject:i})=>({group:`others`,label:[n(r,t),i].filter(Boolean).join(`, `),icon:na,run:()=>e.choose(t)})),...hp.map(e=>({group:`others`,label:Q(`view.go`,{name:Q(`view.${e}`)}),icon:pn,run:()=>N(_p(e),{step:!0})}))]}
function r2(){let e=document.getElementById(ng)
;e?.contains(document.activeElement)?ag():e?.checkVisibility()?e.querySelector(`input`)?.focus():T(rg)
}
function i2({name:e,nth:t},n,r){let i={commands:r.showCommands,write:gy,part:a2}
;if(i[e])return i[e](),!0;if(e===`nth`&&t){let e=n.lists.near(t,!0)
;return e&&n.choose(e),e!==void 0}let a=_y(n,r).find(({key:t})=>t===e)
;return a?.run(),a!==void 0}
function a2(){let e=[document.querySelector(`.line.here`)?`.line.here`:`#ready`,`.roll`,`#write`,`.side button, .side input`].map(e=>document.querySelector(e)).filter(e=>e?.checkVisibility())
;e[(e.findIndex(e=>e?.closest(`aside, .roll, .composer`)?.contains(document.activeElement))+1)%e.length]?.focus()
}
function o2({desk:e}){return e.trouble.value?p(`p`,{class:`toast`,role:`alert`,children:[e.trouble.value,p(P,{bare:!0,small:!0,icon:J,iconLabel:Y(`trouble.close`),onClick:()=>e.trouble.value=``})]}):null}
function s2({one:e}){let{nick:t,contact:n,data:r}=e.facts.value
,{name:i}=e
,a=Object.entries(n).filter(([e,n])=>e!==`name`||n!==t)
;return p(`section`,{class:`contact-section`,children:[p(`div`,{class:`row who`,children:[p(ra,{name:i,class:`big`}),p(`div`,{class:`grow`,children:[p(`h2`,{dir:`auto`,children:i}),p(c2,{facts:e.facts.value})]})]}),p(`dl`,{class:`facts`,children:[...a,...Object.entries(r)].map(([e,t])=>p(gc,{name:e,value:t},e))})]})}
function c2({facts:{identity:e,link:t}}){let n=e!==``||t?.verified
;return p(`p`,{class:`small-text soft row`,children:[n?p(et,{size:`small`,class:`proved`}):p(sn,{size:`small`}),p(`span`,{class:`cut`,children:e?Y(`person.proved`,{identity:O(e)}):Y(n?`person.verified`:`person.said`)})]})}
function l2({desk:e,one:t}){let{link:n,nick:r,unit:i,contact:a,data:o,phase:s,channel:c,invitedAs:l,isClosed:u,inbox:d}=t.facts.value
,{session:f}=t
,m=t.through!==``
,h=m||!G.value?f:``
,g=G.value||m&&!u
,_=`${n?.seq} ${d?.assignee} ${s===`reading`}`
,v=fc(n?.contact_id??f,h,_,g)
,y=n?.previous
,{value:b}=v.profile.data
,x=c!==``&&!b&&(!g||!!v.profile.problem.value)
,{data:S}=ii(async()=>x?pa(f):null,`${f} ${x}`)
,C=S.value?.address
,w=C?[{kind:`channel`,scope:c,value:C,verified:!1}]:[]
,T={name:b?.attributes.name??r,identifiers:b?.identifiers??w,channel:c}
;return p(hc,{contact:v,conversation:{session:f,name:t.name,unit:i,attributes:a,revision:JSON.stringify([n?.seq,v.profile.data.value?.version,o])},status:p(c2,{facts:t.facts.value}),actions:p(no,{recipient:T,onOpen:t=>e.newMessage.value=t}),rareActions:!l&&(s!==`reading`||G.value)&&p(ro,{session:f,name:t.name,isOnChannel:c!==``,revision:u}),readOnly:!m&&!G.value,selected:t.past.value?.session,onOpen:n=>{h?t.past.value=n:e.choose(n.session)
},children:[C&&p(gc,{name:`channel`,value:ho(C)}),Object.entries(o).map(([e,t])=>p(gc,{name:e,value:t},e)),y&&p(mc,{label:Y(`person.previous`),children:[A(y.agent),`, `,ge(y.at)]})]})}
function u2({one:e}){let{here:t,me:r,consults:i}=e.facts.value
,a=[...t.values()].filter(({role:e})=>e!==`flow`)
;if(a.length===0)return null;let o=({role:t,nick:r})=>t===`customer`?n(r,e.session):r??``
;return p(`section`,{children:[p(`h2`,{children:Y(`people.title`)}),p(`ul`,{class:`people`,children:[a.map(t=>p(`li`,{class:d2(t)?`unseen-by-customer`:``,children:[p(ra,{name:o(t),highlighted:t.party===r,...t.role===`bot`?{icon:sr}:{}}),p(`span`,{class:`grow cut`,dir:`auto`,children:t.party===r?Y(`people.you`):o(t)}),p(`span`,{class:`small-text soft`,children:f2(t,e)}),fl(e.facts.value)&&i.filter(({agent:e})=>e===t.agent).map(t=>p(nf,{one:e,consult:t},t.consult))]},t.party)),i.filter(({agent:e})=>!e).map(t=>p(rf,{one:e,consult:t},`invitation ${t.consult}`))]})]})}
var d2=({audience:e=`all`})=>e!==`all`
;function f2(e,t){if(e.away)return Y(`people.away`);if(t.model.typists.value.has(e.party))return Y(`people.writes`);let n=t.facts.value.consults.find(({agent:t})=>t===e.agent)
;return n?Y(`people.${n.mode}`):e.audience===`supervisors`?Y(`people.watches`):d2(e)?Y(`people.coaches`):e.role===`customer`?ec(t.model):e.party===t.facts.value.me?Y(`people.youAnswer`):Y(e.role===`bot`?`people.bot`:`people.answers`)}
function p2({desk:e,one:t,isOpen:n,onClose:r}){let{phase:i,isClosed:a,service:o,audience:s}=t.facts.value
;return p(`aside`,{tabIndex:0,class:`side ${n?`open`:``}`,"aria-label":Y(`person.title`),children:[p(P,{bare:!0,small:!0,class:`fold`,icon:J,iconLabel:Y(`person.close`),onClick:r}),he()&&i!==`taking`&&o?p(l2,{desk:e,one:t}):p(B,{children:[p(s2,{one:t}),!he()&&p(dp,{one:t},t.session)]}),i===`open`&&s===`all`&&!!j.value?.actions?.length&&p(df,{one:t},t.session),i===`open`&&dt(o)?.assist&&p(of,{one:t}),!a&&p(u2,{one:t}),(!e.isActive(t.session)||$.value===`all`)&&!e.only&&p(lp,{one:t})]})}
var m2=()=>new URLSearchParams(location.hash.slice(1)).get(`session`)?.trim().toLowerCase()||null
,h2=W(m2())
;addEventListener(`hashchange`,()=>h2.value=m2());
function g2({desk:e,session:t}){q(()=>ar(()=>e.socket.lastReceivedAt),[e]);
let n=I(!1)
,{value:r}=e.current
,i=e.offers.value.find(e=>e.session===t)
;return p(`div`,{class:`staff desk embedded`,children:[p(`main`,{children:[r&&!i?p(`div`,{class:`panel`,"data-phase":r.facts.value.phase,"data-session":t,children:[p(ny,{desk:e,one:r,onPerson:()=>n.value=!n.value}),p(p2,{desk:e,one:r,isOpen:n.value,onClose:()=>n.value=!1})]}):p(`section`,{class:`sheet wide`,"aria-label":Y(`empty.title`),children:p(`div`,{class:`empty`,children:i?p(`ul`,{"aria-label":Y(`offer.title`),children:p(ll,{offer:i,rings:!0,onAccept:()=>e.accept(i),onDecline:()=>e.decline(i)})}):p(`p`,{role:`status`,children:Y(`embedded.notYours`)})})}),p(o2,{desk:e})]}),e.newMessage.value&&p(pf,{desk:e,recipient:e.newMessage.value}),p(`footer`,{class:`status ${li.value?``:`lost`}`,children:[p(`h1`,{class:`unseen`,children:`Holdfast`}),p(`span`,{class:`grow`}),p(ht,{state:e.socket.state.value})]})]})}
var _2=5e3
,e4=6e4
,t4=[`pointermove`,`pointerdown`,`keydown`,`focus`]
,n4=Date.now()
;for(let e
 of t4)addEventListener(e,()=>n4=Date.now());
var r4=()=>!document.hidden&&Date.now()-n4<e4
;function i4(e,t){n4=Date.now();
let n=!1
,r=()=>{(n=!r4())||e()
}
,i=()=>{n&&r()
}
,a=setInterval(r,t)
;for(let e
 of t4)addEventListener(e,i);
return()=>{clearInterval(a);
for(let e
 of t4)removeEventListener(e,i)
}}
var a4=50
,o4=20
;async function s4(e,t,n){let r={entries:[],cursor:``,partial:!1}
;for(let i=0
,a=0
;i<t&&a<t*o4;a+=1){let t=await L(`GET /v1/inbox`,{query:{...e,cursor:r.cursor,limit:a4}}).catch(e=>{if(!(e instanceof oa&&e.details.field===`view`))throw e})
;if(!t||(r.entries.push(...t.entries),r.partial||=t.partial,r.cursor=t.cursor??``,!r.cursor))break;n.filter&&(n.notBefore+=_2),i+=n.filter?t.entries.filter(n.filter).length/a4:Math.sign(t.entries.length)
}return r}
var c4=class extends hi{constructor(e,t=1){let n=t
,r={notBefore:0}
;super(()=>(r.notBefore=Date.now(),Promise.all(e.map(e=>s4(e,n,r))))),this.entries=V(()=>this.data.value?.flatMap(({entries:e})=>e)??[]),this.scan=r,this.showMore=()=>{n+=1,this.load()
}
}
}
,l4=[`waiting`,`answered`,`filing`,`finished`]
;function u4({phase:e,since:t}){return e===`done`?`finished`:e===`wrap-up`?`filing`:t||e===`taking`?`waiting`:`answered`}
var d4={waiting:(e,t)=>f4(e.since??`~`,t.since??`~`),answered:(e,t)=>f4(t.last?.at??``,e.last?.at??``),filing:(e,t)=>f4(e.last?.at??``,t.last?.at??``),finished:(e,t)=>f4(t.doneAt,e.doneAt)}
,f4=(e,t)=>e<t?-1:+(e>t)
;function p4(e){let t=t=>e.filter(({facts:e})=>u4(e)===t).sort((e,n)=>d4[t](e.facts,n.facts)).map(({session:e})=>e)
;return{waiting:t(`waiting`),answered:t(`answered`),filing:t(`filing`),finished:t(`finished`)}}
function m4(e){let t
;return V(()=>{let n=e()
;return t=t&&l4.every(e=>String(n[e])===String(t?.[e]))&&t?t:n})}
function h4(e,t){let n=new Set(l4.flatMap(e=>t[e]))
,r=new Set(l4.flatMap(t=>e[t]))
,i=i=>[...e[i].filter(e=>n.has(e)),...t[i].filter(e=>!r.has(e))]
;return{waiting:i(`waiting`),answered:i(`answered`),filing:i(`filing`),finished:i(`finished`)}}
function g4({desk:e,one:t,brief:n}){let{last:r,since:i,phase:a,customer:o,invitedAs:s,channel:c}=t.facts.value
,{value:l}=t.unread
,{name:u}=t
,d=t.model.typists.value.has(o)
,f=r?.by===t.facts.value.customer
,m=oi(()=>r?f?ac(r):ls(r.text):``,[r,f])
,h=e.chosen.value===t.session||a===`done`?``:t.unsent
,g=h||(d?Y(`line.writes`):a===`taking`?Y(`line.taking`):m)
,_=p(`span`,{class:`last cut ${d?`writes`:``}`,dir:`auto`,children:[h&&p(`b`,{class:`draft`,children:[Y(`line.draft`),` `]}),g]})
,v=ml(t.facts.value)
;return p(hh,{desk:e,session:t.session,name:u,channel:c,class:`${n?`brief`:``} ${l?`unread`:``}`,wait:i&&!n?{since:i,isOverdue:v}:null,time:r&&M(r.at),badges:p(B,{children:[l>0&&p(`span`,{class:`count`,children:[l,p(`span`,{class:`unseen`,children:[` `,Y(`line.unread`,{count:l})]})]}),p(po,{channel:c,bare:!0}),v&&p(`span`,{class:`overdue`,children:Y(`line.overdue`)}),s&&p(`span`,{class:`invited ${s}`,children:Y(`invite.${s}`)}),n&&_]}),children:!n&&_})}
function _4({title:e,class:t,children:n}){return n.length===0?null:p(`section`,{class:t,"aria-label":e,children:[p(`h2`,{children:[p(`b`,{children:e}),` `,n.length]}),p(`ul`,{children:n})]})}
var e3=[`waiting`,`answered`,`filing`]
,t3=8e3
;function n3(e){let t=I(!1)
,n=_r(e.order.peek())
,r=_r(void 0)
,{value:i}=e.order
;n.current=t.value?h4(n.current,i):i;
let a=()=>{clearTimeout(r.current),t.value=!1
}
,o=()=>{clearTimeout(r.current),r.current=setTimeout(a,t3),t.value=!0
}
;q(()=>a,[]);
let s={onPointerMove:o,onPointerLeave:a,onFocusIn:o,onFocusOut:a}
;return{order:n.current,handlers:s}}
var r3=(e,t)=>t.flatMap(t=>e.conversations.value.get(t)??[])
;function i3({session:e,name:t,facts:n}){let{service:r,queue:i,channel:a,assigned:o,tags:s,overdue:c,phase:l}=n.value
,u=l===`done`?`closed`:l===`wrap-up`?`wrap_up`:`active`
;return{...eh,session:e,nick:t,service:r,queue:i,status:u,channel:a||null,agent:o||null,tags:[...s],overdue:!!c}}
function a3({desk:e,part:t,chats:n}){return p(_4,{class:t,title:Y(`list.${t}`),children:n.map(n=>p(g4,{desk:e,one:n,brief:t!==`waiting`},n.session))})}
function o3({desk:e,calm:{order:t,handlers:n}}){let r=e3.flatMap(n=>r3(e,t[n])).map(i3)
;return ui(()=>{e.lists.liveRows.value=r
}),p(`div`,{class:`live-chats`,...n,children:e3.map(n=>p(a3,{desk:e,part:n,chats:r3(e,t[n])},n))})}
var s3=U(async()=>(await F(async()=>{let{default:e}=await import(`./review-Review.js`)
;return{default:e}},__vite__mapDeps([45,1,2,46]),import.meta.url)).default)
,c3=50
;function l3(e,{agent:t=``,queue:n=``}){return{mine:[{view:e,agent:t}],team:[{view:`waiting`,queue:n},{view:`unattended`,queue:n}],open:[{view:e,agent:t,queue:n}],snoozed:[{view:`parked`,agent:t}],follow_up:[{view:e}]}[e]}
function u3(e,t,n){let r=l3(t,s.value)
,i=oi(()=>n?e.lists.mine:new c4(r),[JSON.stringify(r)])
,a=_t(()=>am(e)[t]).value
,o=()=>n||e.bulk.selected.peek().length>0||Date.now()<i.scan.notBefore||void i.load()
,c=n?{}:ch(s.value)
;return q(()=>(i.scan.filter=lh(c)?e=>uh(e,c):void 0,i.load(),n?void 0:()=>i.cancel()),[i,n||e.lists.revision.value,JSON.stringify(c)]),q(()=>{let e=t===`follow_up`||!a||i.entries.peek().length===0
;i.data.peek()&&(r4()||e&&!document.hidden)&&o()
},[a]),q(()=>i4(o,_2),[i]),i}
function d3({desk:e,view:t,calm:{order:n,handlers:r}}){let{value:i}=s
,a=t===`mine`&&(i.agent??e.agent)===e.agent
,o=u3(e,t,a)
,c=function(e){let t=_r(void 0)
,{value:n}=e.lists.assigned
;return t.current=[...n,t.current].find(t=>t?.mentioned&&t.session===e.chosen.value),t.current?[t.current,...n]:n}(e)
,l=I(c3)
,u=e=>uh(e,i)
,d=t===`open`&&G.value?e.board.value:null
,f=d?ah(d).filter(u):[]
,m=d&&i.tag?ah(d).length:0
,h=[...f.slice(0,l.value),...a?c:o.entries.value]
,g=e3.flatMap(e=>n[e])
,_=ph(function(e,t){let n=_r(t)
,r=[...t]
;return n.current.forEach((t,n)=>{e.bulk.selected.value.includes(t.session)&&!e.isActive(t.session)&&!r.some(({session:e})=>e===t.session)&&r.splice(n,0,t)
}),n.current=r,r}(e,h).filter(e=>u(e)&&!g.includes(e.session)),a)
,v=_.flatMap(([,e])=>e)
,y=r3(e,a?n.finished:[]).filter(e=>u(i3(e))&&!v.some(({session:t})=>t===e.session))
,b=[...v,...y.map(i3)]
;ui(()=>{e.lists.viewRows.value=b
});
let x=(a||!!d)&&r3(e,g).some(e=>u(i3(e)))
,S=f.length>l.value||o.data.value?.some(({cursor:e})=>e)
,C=()=>{l.value+=c3,o.showMore()
}
;return p(`div`,{class:`scroll`,...r,children:[_.map(([t,n])=>p(_4,{class:`entries`,title:Q(`group.${t}`),children:n.map(t=>p(tg,{desk:e,entry:t},t.session))},t)),S&&p(P,{bare:!0,small:!0,class:`more`,onClick:C,children:Q(`more`)}),p(a3,{desk:e,part:`finished`,chats:y}),p(f3,{listing:o,view:t,isEmpty:b.length===0&&!S&&!x,omitted:d?d.more.waiting+d.more.open+m:0}),t===`follow_up`&&p(s3,{})]})}
function f3({listing:t,view:n,isEmpty:r,omitted:i}){let[a,o]=[t.data.value,t.problem.value]
;if(o)return p(ea,{text:e()?fn(o):``});let c=[r&&Q(a?lh(s.value)?`empty.filtered`:`empty.${n}`:`loading`),lh(s.value)&&a?.some(({cursor:e})=>e)&&Q(`checked`,{count:t.entries.value.length}),a?.some(({partial:e})=>e)&&Q(`partial`),i>0&&Q(`omitted`,{count:i})]
;return p(`p`,{class:`remarks`,"aria-live":`polite`,children:c.filter(Boolean).join(` `)})}
var p3=[`late`,`overdue`,`waiting`,`active`,`wrap_up`,`open`]
;function m3(){let{queues:e=[],services:t=[],channels:n=[],agents:i=[],units:a=[]}=j.value??{}
,o=$.value!==`mine`||G.value
;return{state:p3.map(e=>({value:e,label:Q(`status.${e}`,{time:gr(ti.value)})})),queue:e.map(({queue:e})=>({value:e,label:C(e)})),service:t.map(({service:e})=>({value:e,label:b(e)})),channel:[{value:`web`,label:Q(`filter.web`)},...n.map(({channel:e})=>({value:e,label:se(e)}))],agent:o?i.map(e=>({value:e.agent,label:gi(e)})):[],unit:a.map(({unit:e,title:t})=>({value:e,label:t||e})),tag:r().map(e=>({value:e,label:D(e)}))}}
function h3(){let[e,t]=[s.value,m3()]
,n=e.text??``
,r=()=>N({..._p(`all`),q:n.trim()},{step:!0})
;return p(B,{children:[p(`div`,{class:`find`,role:`search`,children:[p(un,{}),p(`input`,{type:`search`,dir:`auto`,"aria-label":Q(`search`),placeholder:Q(`search`),value:n,onInput:({currentTarget:e})=>N({text:e.value}),onKeyDown:e=>e.key===`Enter`&&!e.isComposing&&r()}),p(g,{label:Q(`filter`),icon:fr,class:`bare`,form:!0,lazy:!0,children:p(`form`,{children:sh.filter(e=>t[e].length>(e===`tag`?0:1)).map(n=>n===`agent`&&ua.value?p(er,{label:Q(`filter.agent`),choices:t.agent,chosen:A(e[n]??``),onChange:e=>N({agent:e})},n):p(h,{label:Q(`filter.${n}`),emptyLabel:Q(`filter.any`),choices:t[n],value:e[n]??``,onChange:({currentTarget:e})=>N({[n]:e.value})},n))})})]}),p(`div`,{class:`chips`,children:[sh.filter(t=>e[t]).map(n=>{let r=t[n].find(({value:t})=>t===e[n])?.label??(n===`agent`?A:String)(e[n]??``)
;return p(`button`,{type:`button`,class:`chip`,"aria-label":Q(`filter.remove`,{label:r}),onClick:()=>N({[n]:``}),children:[r,p(J,{size:`small`})]},n)}),E()&&sh.some(t=>e[t])&&p(pp,{}),n!==``&&p(P,{small:!0,icon:un,onClick:r,children:Q(`search.all`)})]})]})}
function g3({desk:e,onCommands:t}){let n=$.value===`contacts`?`mine`:$.value
;ui(()=>e.bulk.clear(),[n]);
let{value:r}=e.offers
,i=n3(e)
;return p(`aside`,{class:`lines`,"aria-label":Y(`list.title`),children:[p(`h1`,{class:`unseen`,children:Y(`list.title`)}),p(my,{desk:e,onCommands:t}),p(`p`,{class:`unseen`,role:`alert`,children:r[0]&&cl(r[0],`notify.offer`)}),p(_3,{desk:e}),p(om,{desk:e}),p(hy,{desk:e}),p(e6,{desk:e}),p(`ul`,{class:`offers`,"aria-label":Y(`offer.title`),children:r.map((t,n)=>p(ll,{offer:t,rings:n===0,onAccept:()=>e.accept(t),onDecline:()=>e.decline(t)},t.reservation))}),p(o3,{desk:e,calm:i}),n===`all`?p(op,{desk:e}):p(B,{children:[p(h3,{}),p(d3,{desk:e,view:n,calm:i},n)]}),p(tp,{desk:e})]})}
function _3({desk:e}){let t=[...e.held.value.filter(({facts:e})=>ml(e.value)).map(({name:e})=>Y(`sheet.overdue`,{name:O(e)})),...e.lists.unread.value.map(({nick:e,session:t})=>Y(`notify.reply`,{name:O(n(e,t))}))]
;return p(`p`,{class:`unseen`,"aria-live":`assertive`,children:t.join(` `)})}
function e6({desk:e}){let t=({model:e})=>e.outbox.value.some(({state:e,frame:t})=>e===`refused`&&t.kind!==`read`)||e.files?.uploads.value.some(({error:e})=>e)
,n=[...e.conversations.value.values()].filter(n=>!n.isHeld&&n!==e.current.value&&t(n))
;return p(`div`,{class:`rejected`,"aria-live":`assertive`,children:n.map(({session:t,name:n})=>p(P,{small:!0,icon:c,onClick:()=>e.choose(t),children:p(`span`,{class:`cut`,children:Y(`list.rejected`,{name:O(n)})})},t))})}
var t6=2
,n6=({frame:e})=>e.op===`send`||e.op===`note`
;function r6({desk:e}){let{value:t}=e.own
,n=t?.load??t?.busy??0
,r=t?.work?.map(({work:e,weight:t})=>`${O(e)} (${t})`).join(`, `)
,i=[...e.conversations.value.values()].reduce((e,{model:t})=>e+t.outbox.value.filter(n6).length,0)
,a=[...e.board.value?.queues??[]].sort((e,t)=>t.waiting-e.waiting).slice(0,t6)
;return p(B,{children:[t&&p(`span`,{children:[p(`b`,{children:n}),` `,Y(n===t.busy?`status.room`:`status.load`,{capacity:t.capacity??0})]}),r&&p(`span`,{class:`cut`,children:Y(`status.external`,{names:r})}),a.map(({queue:e,waiting:t,longest_since:n})=>p(`span`,{children:[C(e),`:`,` `,t?Y(`status.line`,{count:t,time:n?ln(ei(n)):``}):Y(`status.nobody`)]},e)),!li.value&&p(B,{children:[i>0&&p(`span`,{children:Y(`status.unsent`,{count:i})}),p(`button`,{type:`button`,class:`keys`,onClick:()=>e.socket.probe(),children:Y(`status.try`)})]}),td.value&&gd.value!==`off`&&p(`span`,{class:`mute`,children:Y(`status.mute`)})]})}
function i6({desk:e}){let t=e.own.value?.state===`ready`
,n=e.lists.listed.value.length>0||Object.values(am(e)).some(Boolean)
,r=e.board.value?.queues.reduce((e,{waiting:t})=>e+t,0)
,[i]=e.offers.value
;return i?p(`section`,{class:`sheet wide`,"aria-label":Y(`empty.title`),children:p(`div`,{class:`empty`,children:[p(o6,{}),p(`h2`,{children:cl(i,`title.offer`)}),p(`p`,{children:Y(`empty.offer`,{key:X(`accept`)})})]})}):p(`section`,{class:`sheet wide`,"aria-label":Y(`empty.title`),children:p(`div`,{class:`empty`,children:[p(o6,{}),p(`h2`,{children:r?Y(`empty.queued`,{count:r}):Y(n||r===void 0?`empty.some`:`empty.nobody`)}),p(`p`,{children:Y(t?`empty.ready`:`empty.notReady`)}),!t&&e.own.value&&p(P,{primary:!0,onClick:()=>{_d(),e.go(`ready`)
},children:Y(`own.go`)})]})})}
function a6({desk:e,session:t}){let{value:r}=e.visits.reading
,i=r?.problem.value
,a=e.lists.entryOf(t)
,o=a?.readable===!1
,s=i?.code===`session_erased`?`erased`:`gone`
,c=a?n(a.nick,t):Q(`conversation`)
;return p(`section`,{class:`sheet wide`,"aria-label":c,children:[p(`header`,{children:[p(t1,{desk:e}),p(`h2`,{class:`cut`,dir:`auto`,children:c})]}),p(`div`,{class:`empty`,children:[p(`p`,{role:`status`,children:Q(o?`unreadable`:i||!r?s:`loading`)}),o&&p(P,{primary:!0,disabled:e.pulling.value.has(t),onClick:()=>void e.pull(t),children:Q(`take`)})]})]})}
var o6=()=>p(`svg`,{class:`kelp`,viewBox:`0 0 320 190`,width:`320`,height:`190`,"aria-hidden":`true`,children:[p(`path`,{class:`sea`,d:`M20 20c20 0 20 5 40 5s20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5`}),p(`path`,{class:`leaf`,d:`M159 121Q154 110 142 105Q148 117 159 121zM161 109Q172 109 182 98Q168 99 161 109zM163 96Q158 85 145 79Q151 92 163 96zM165 82Q177 81 186 70Q172 72 165 82zM165 67Q159 57 146 53Q154 65 165 67zM164 51Q175 48 182 35Q169 40 164 51zM161 33Q163 22 155 11Q154 25 161 33zM135 127Q126 122 116 127Q126 132 135 127zM125 111Q133 105 134 93Q125 100 125 111zM118 93Q111 85 99 85Q107 94 118 93zM115 73Q126 72 131 61Q120 64 115 73zM117 53Q124 45 121 34Q114 43 117 53zM186 128Q188 119 180 110Q178 122 186 128zM194 114Q204 117 214 109Q202 107 194 114zM199 97Q196 87 185 82Q189 94 199 97zM201 79Q211 78 216 67Q205 70 201 79zM198 60Q202 51 195 42Q192 53 198 60z`}),p(`path`,{class:`rock`,d:`M108 186c-3-15 18-26 50-26 34 0 57 10 54 26z`}),p(`path`,{class:`stem`,d:`M160 150C150 118 176 86 160 30M160 150C128 128 108 92 118 50M160 150C196 130 206 96 198 58`}),p(`path`,{class:`stem`,d:`M160 150C156 160 136 156 126 172M160 150C160 162 148 162 145 178M160 150C164 160 184 156 194 172M160 150C160 162 172 162 175 178M160 150C161 162 159 168 160 180`})]})
,s6=5e3
,c6=W(!1)
,l6=V(()=>!ua.value||c6.value||$.value===`open`||$.value===`all`)
,u6=!1
;function d6(e){u6=e.send({op:`follow`,what:`board`})
}
var f6=e=>l6.subscribe(()=>p6(e))
;function p6(e){u6||e.state.peek()!==`connected`||e.send({op:`follow`,what:`board`,parts:l6.peek()?[`queues`,`waiting`,`open`]:[`queues`]})
}
var m6
;async function h6(){let{services:e,revision:t}=j.peek()??{}
;if(!e?.some(ct)||t&&t===m6)return;let n=await L(`GET /v1/workbins`,{query:ua.peek()?{agents:`none`}:{}}).catch(()=>null)
;n&&([mt.value,m6]=[n.workbins,t])
}
async function g6({socket:e,lists:t,board:n}){u6=!1;
let r=ua.peek()&&n.peek()!==null
;r&&(p6(e),await m(Math.random()*s6),e.state.peek()!==`connected`)||(await o(),r||p6(e),await h6(),t.refresh(r?[0]:void 0))
}
function _6(e,t){let n=new Set([...j.peek()?.queues??[],...e.peek()?.queues??[]].map(({queue:e})=>e))
;t.queues.some(({queue:e})=>!n.has(e))&&o(),e.value=t
}
var eb=({session:e},t)=>({path:{session:e},body:{id:rt(),...t}})
,tb=async e=>(await R(`POST /v1/sessions/{session}/pull`,eb(e,e.agent?{from:e.agent}:{})),Q(`done.taken`))
;async function nb({session:e,status:t,agent:n,readable:r}){if(!r||t===`follow_up`)return;let i=await L(`GET /v1/inbox/{session}`,{path:{session:e}})
;if((i.status===`active`||i.inbox&&i.agent)&&i.agent!==n)throw new rb(Q(`failed.taken`,{name:O(A(i.agent??``))}));if(t===`parked`&&(i.status===`waiting`||i.status===`open`))throw new rb(Q(`failed.woken`))}
var rb=class extends Error{}
;async function ib(e,t,n){let r=n?{due:new Date(rn.now()+n).toISOString()}:null
,i=e.status===`parked`?await mb(e):r
;if(!i)return!1;try{return await R(`POST /v1/sessions/{session}/park`,eb(e,{...i,workbin:`agent:${t}`})),!0}catch(e){if(e instanceof oa&&e.code===`not_async`)return!1;throw e}}
var ab=({target:e,label:t},n)=>async r=>{let i=O(t)
;return await nb(r),`agent`in e&&!r.inbox&&await ib(r,e.agent,n)?Q(`done.moved`,{name:i}):(await R(`POST /v1/sessions/{session}/transfer`,eb(r,e)),Q(`agent`in e?r.inbox?`done.assigned`:`done.offered`:`done.transferred`,{name:i}))}
,ob=e=>async t=>(await R(`POST /v1/sessions/{session}/tags`,eb(t,{add:[e]})),Q(`done.tagged`,{name:D(e)}))
;async function sb(e,t){await nb(e);
let n=!!e.inbox&&E()
;return await R(`POST /v1/sessions/{session}/conclude`,eb(e,{...t,...n&&{undoable:n}})),n}
var cb=e=>async t=>t.status===`follow_up`?(await R(`POST /v1/follow-ups/{session}/dismiss`,{path:{session:t.session}}),Q(`done.dismissed`)):await sb(t,e?{disposition:e}:{})?{text:Q(`done.closed`)}:Q((await pb(t).catch(()=>null))?.state===`online`?`done.left`:`done.closed`)
,lb=async e=>e.status===`follow_up`?cb(``)(e):await sb(e,{spam:!0})?{text:Q(`done.spam`)}:Q(`done.spam`)
,ub=async e=>(await R(`POST /v1/sessions/{session}/pull`,eb(e,{})),Q(`done.undone`))
,db=async({session:e})=>(await R(`POST /v1/records/{session}/reopen`,{path:{session:e},header:{"Idempotency-Key":rt()},body:{}}),Q(`done.undone`))
,fb=e=>async({session:t})=>e(await L(`GET /v1/inbox/{session}`,{path:{session:t}}))
,pb=({session:e})=>L(`GET /v1/sessions/{session}`,{path:{session:e}})
;async function mb(e){let{seq:t}=await pb(e)
,{parked:n}=await L(`GET /v1/records/{session}`,{path:{session:e.session}})
;return n&&Date.parse(n.due)>rn.now()?{after:t,due:n.due,on_due:n.on_due}:null}
function hb(e){let{code:t}=e
;return t===`not_assigned`||t===`not_in_session`?Q(`failed.notYours`):t===`session_closed`||t===`session_stopped`?Q(`failed.ended`):t===`no_target`?Q(`failed.target`):mr(e)}
var gb=class{constructor(){this.selected=W([]),this.results=W([]),this.total=W(0)
}
get isRunning(){return this.results.value.length<this.total.value}
clear(){this.selected.value=[],this.isRunning||(this.total.value=0)
}
select(e,t){let n=this.selected.value.filter(t=>!e.includes(t))
;this.selected.value=t?[...n,...e]:n
}
async run(e,t){this.results.value=[],this.total.value=e.length;
for(let n
 of e){let e=await t(n).then(e=>typeof e==`string`?{entry:n,isDone:!0,text:e}:{entry:n,isDone:!0,...e,remedy:`undo`},e=>({entry:n,isDone:!1,remedy:e instanceof oa&&e.code===`already_closed`?`reopen`:void 0,text:e instanceof rb?e.message:fn(e,hb)}))
;this.results.value=[...this.results.value,e],e.isDone&&this.select([n.session],!1)
}}
}
,_b=30
,e8=3e3
,t8=5
,n8=[`created`,`message`,`message_edited`,`message_deleted`,`attachment_pending`,`attachment_failed`,`delivery_recorded`,`delivery_status`,`resend_requested`,`queued`,`assigned`,`left`]
,r8=e=>e.type===`notice`?e.kind===`file`||e.kind===`url`:n8.includes(e.type)
,i8=class{constructor(e){this.since=W(null),this.isOutdated=!1,this.isReading=!1,this.read=e
}
async refresh(){if(this.isOutdated=!0,!this.isReading){this.isReading=!0;
for(let e=0
;this.isOutdated&&e<=t8;){await new Promise(t=>setTimeout(t,e?e8:_b)),this.isOutdated=!1;
try{this.since.value=await this.read(),e=0
}catch{this.isOutdated=!0,e+=1
}}this.isReading=!1
}}
}
,a8=async e=>(await L(`GET /v1/sessions/{session}`,{path:{session:e}})).waiting_since??null
,o8=[`inbox_changed`,`completing`,`completion_canceled`,`closed`,`parked`,`tags_changed`,`transferred`]
,s8=class{constructor(e,t,n){this.to=W(`all`),this.fresh=W(void 0),this.past=W(null),this.dialog=W(null),this.trouble=W(``),this.isSending=W(!1),this.pinned=W(0),this.reportedSeen=0,this.seen=W(0),this.next=dl,this.session=e,this.store=t.store,this.agent=t.agent,this.source=W(n);
let r=rn.now()
,i=()=>n!==`record`&&!this.next.inbox&&!this.next.isClosed
,a=()=>t.conversations?.peek().has(e)??!0
,o=new i8(async()=>i()&&a()?(t.waitingSince??a8)(e):null)
,s=a=>{n!==`record`&&Date.parse(a.at)>=r&&(o8.includes(a.type)&&t.lists?.refresh(),this.next.phase===`open`||this.next.phase===`wrap-up`)&&(this.source.value=`own`),ut(a)&&t.rechecks?.soon(e);
let s=a.type===`message_redacted`&&a.field?this.model.eventList:[a]
;this.next=s.reduce((e,n)=>eu(e,n,t.agent),this.next),i()&&r8(a)&&o.refresh()
}
;this.model=n===`record`?hs(e,{onEvent:s}):t.socket.open(e,{serverStarts:n===`assigned`,onEvent:s});
let c=V(()=>this.model.events.value.length?this.next:dl)
;this.facts=V(()=>n===`record`?{...c.value,phase:`reading`,isClosed:!0}:_l(gl(c.value,this.source.value===`visit`),o.since.value)),K(()=>{if(this.facts.value.phase===`done`)for(let e
 of[`finish`,`result`,`park`])this.draft(e).value=``
}),V(()=>!!this.facts.value.inbox&&this.facts.value.mention).subscribe(e=>{e&&!this.draft(`all`).peek()&&(this.to.value=`staff`)
});
for(let e
 of[this.model.events,this.isSending])e.subscribe(()=>r0(this));
this.unread=V(()=>this.news().length)
}
get name(){let{nick:e,contact:t}=this.facts.value
;return n(or(e)||t.name,this.session)}
get isHeld(){let{inbox:e,phase:t}=this.facts.value
;return!e&&t!==`reading`}
get through(){let{value:e}=this.facts
;return hl(e)&&(!e.inbox||e.inbox.assignee===this.agent)?this.session:``}
get hasPendingWrites(){return this.isSending.value||this.draft(`sent`).value?!0:this.model.outbox.value.some(({frame:e})=>e.kind!==`read`)||!!this.model.files?.uploads.value.length}
draft(e){return tr(this.store,`session.${this.session}.draft.${e}`)}
written(e){return new e0(this.store,`session.${this.session}.draft`,e)}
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
get hasModel(){return dt(this.facts.value.service)?.assist_model===!0}
get canPark(){let{value:e}=this.facts
,t=dt(e.service)
;return fl(e)&&!!(e.inbox||t?.async||t?.leave_message&&e.data[`system.deferred`])}
park(e={}){this.request({op:`park`,after:this.lastShown,...e})
}
complete({after:e=this.lastShown,with_reply:t,...n}={}){let r=E()&&{undoable:!0,...t&&{with_reply:t}}
,i=this.facts.peek().inbox&&{after:e,...r}
;this.request({op:`conclude`,...i,...n})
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
;return!(e?.unread&&e.assignee===this.agent&&!n||t)||r<=this.reportedSeen?!1:(await L(`POST /v1/sessions/{session}/seen`,{path:{session:this.session},body:{id:rt(),after:r}}),this.reportedSeen=r,!0)}
open(){this.fresh.value=this.news().at(-1)
}
news(){let{customer:e,read:t,consults:n}=this.facts.value
,r=Math.max(t,this.seen.value)
,{value:i}=this.model.events
,a=[]
;for(let t=i.length-1
;t>=0;--t){let o=i[t]
;if(!o||o.seq<=r)break;let s=n.some(({consult:e})=>e<o.seq)&&o.audience===`staff`
;(o.type===`attachment_pending`||as(o)!==null&&!(`attachment`in o))&&(o.by===e||s&&!this.model.isMine(o.by))&&a.push(o.seq)
}return a}
}
,c8=[200,1500]
,l8=3e4
,u8=4
,d8=class{constructor(e){this.mine=new c4([{view:`mine`}],u8),this.assigned=V(()=>this.mine.entries.value.filter(e=>!this.desk.isActive(e.session)&&(e.mentioned||!th(e)))),this.unread=V(()=>this.assigned.value.filter(e=>nh(e,this.desk.agent))),this.liveRows=W([]),this.viewRows=W([]),this.listed=V(()=>{let e=new Set(this.liveRows.value.map(({session:e})=>e))
;return[...this.liveRows.value,...this.viewRows.value.filter(({session:t})=>!e.has(t))]}),this.revision=W(0),this.refreshes=[],this.chosenRow=0,this.desk=e
}
start(){let e=i4(()=>void this.mine.load(),l8)
,t=this.desk.chosen.subscribe(e=>{let t=this.listed.peek().findIndex(({session:t})=>t===e)
;this.chosenRow=Math.max(0,t)
})
;return()=>{e(),t();
for(let e
 of this.refreshes)clearTimeout(e);
this.mine.cancel()
}}
refresh(e=c8){if(this.desk.only)return;for(let e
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
,f8=2e3
,p8=class{constructor(){this.all=W([]),this.told=new Set
}
add(e){this.told.add(e.reservation);
let t=this.all.value.find(({reservation:t})=>t===e.reservation)
,n=[...this.without(e.reservation),{...e,heard:t?.heard??rn.now()}]
;this.all.value=n.sort((e,t)=>Date.parse(e.deadline)-Date.parse(t.deadline)),setTimeout(()=>this.end(e.reservation),Date.parse(e.deadline)-rn.now()+f8)
}
end(e){this.all.value.some(t=>t.reservation===e)&&(this.all.value=this.without(e))
}
proveAgain(){this.told=new Set,setTimeout(()=>{this.all.value=this.all.value.filter(({reservation:e})=>this.told.has(e))
},f8)
}
without(e){return this.all.value.filter(t=>t.reservation!==e)}
}
,m8=300
;function h8(e){return K(()=>{let{value:t}=e.current
;if(!t||!pu.value||e.socket.state.value!==`connected`)return;t.model.events.value;
let n=setTimeout(async()=>{t.look(),await t.markSeen().catch(()=>!1)&&e.lists.refresh()
},m8)
;return()=>clearTimeout(n)})}
var g8=500
,_8=20
,ex=6e4
,tx=6e5
;async function nx(e){let t={session:e.session}
;try{for(let n=0
,r=0
;n<_8;n+=1){let{events:n,more:i,next:a}=await L(`GET /v1/sessions/{session}/events`,{path:t,query:{from:r,limit:g8,wait:0}})
;if(e instanceof ne&&e.showStored(n.filter(e=>`masked`in e)),!i)break;r=a
}return!1}catch(e){return it(e)}}
var rx=class{constructor(e){this.allAt=Date.now(),this.desk=e
}
start(){let e=this.watchChosenRow()
,t=i4(()=>{this.allFinished(),st()
},tx)
;return()=>{e(),t()
}}
watchChosenRow(){let{desk:e}=this
,t
;return K(()=>{let[n,r]=[t,e.current.value]
;if(!((t=r?e.lists.entryOf(r.session)?.session:void 0)||!r||r.session!==n||!r.facts.peek().isClosed))for(let e
 of[0,la])setTimeout(()=>void a(r.session),e)
})}
async now(e){let t=this.desk.conversations.peek().get(e)
;t&&t.source.peek()!==`record`&&!hl(t.facts.peek())&&await nx(t.model)&&S(e)
}
soon(e){setTimeout(()=>void this.now(e),la)
}
allFinished(){if(Date.now()-this.allAt<ex)return;this.allAt=Date.now();
for(let e
 of this.desk.order.peek().finished)this.now(e);
let e=this.desk.current.peek()
;e?.source.peek()===`record`?this.desk.visits.load():e&&!e.isHeld&&e.facts.peek().isClosed&&this.now(e.session)
}
}
,ix=6048e5
,ax=3e4
;function ox(e,t){setTimeout(()=>{let n=e.get(`seen`)??{}
,r=Date.now()
;for(let e
 of t())n[e]=r;
for(let t
 of e.keys(`session.`)){let i=t.split(`.`)[1]??``
;n[i]??=r,r-n[i]>ix&&e.remove(t)
}let i=new Set(e.keys(`session.`).map(e=>e.split(`.`)[1]))
;e.set(`seen`,Object.fromEntries(Object.entries(n).filter(([e])=>i.has(e)))),rr()
},ax)
}
var sx=3e3
,cx=class{constructor(e){this.reading=W(null),this.released=new Set,this.idle=new Set,this.desk=e
}
start(){let{desk:e}=this
;for(let t
 of e.store.keys(`session.`)){let[,n,r]=t.split(`.`)
;n&&r===`out`&&e.open(n,`visit`)
}let t=setInterval(()=>this.releaseIdle(),sx)
,n=e.chosen.subscribe(()=>this.load())
;return()=>{clearInterval(t),n(),this.reading.peek()?.cancel()
}}
load(){let{desk:e}=this
,t=e.chosen.peek()??``
,n=e.conversations.peek().get(t)?.source.peek()
,r=t&&(n?n===`record`:e.lists.entryOf(t)?.readable!==!1)
;this.reading.peek()?.cancel(),this.reading.value=r?new hi(()=>this.read(t)):null,this.reading.peek()?.load()
}
async read(e){let{desk:t}=this
,n=await L(`GET /v1/inbox/{session}`,{path:{session:e}}).catch(t=>{if(t instanceof oa&&t.retryable)throw t;it(t)&&S(e)
})
;t.chosen.peek()!==e||t.only&&!n?.inbox||(n&&n.status!==`closed`&&n.status!==`follow_up`?t.open(e,`visit`):this.showRecord(e,await _s(e)))
}
showRecord(e,t){let{model:n,source:r}=this.desk.open(e,`record`)
;if(r.peek()===`record`){n.thread.seq>0&&n instanceof ne&&n.showStored(t);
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
,lx=10
,ux=3e3
,dx=class{constructor(e,t=null){this.conversations=W(new Map),this.own=W(null),this.wanted=W(null),this.board=W(null),this.trouble=W(``),this.chosen=V(()=>this.only??s.value.open?.toLowerCase()??null),this.current=V(()=>$.value===`contacts`?null:this.conversations.value.get(this.chosen.value??``)??null),this.held=V(()=>[...this.conversations.value.values()].filter(({isHeld:e})=>e)),this.offered=new p8,this.offers=this.offered.all,this.lists=new d8(this),this.bulk=new gb,this.visits=new cx(this),this.newMessage=W(null),this.pulling=W(new Set),this.since=Date.now(),this.rechecks=new rx(this),this.ends=[],this.chosenFrom=!1,this.only=t,this.agent=e.agent,this.store=new cn(`localStorage`,`holdfast.desk.${e.agent}.`),this.tab=new cn(`sessionStorage`,`holdfast.desk.${e.agent}.`),this.socket=new me(e,{store:this.store,onFrame:e=>this.receive(e),onConnect:()=>this.onConnect()}),this.order=m4(()=>p4(this.held.value.map(({session:e,facts:t})=>({session:e,facts:t.value}))));
for(let e
 of this.tab.get(`finished`)??[])this.open(e,`own`);
this.ends.push(K(()=>this.keepFinished(this.order.value.finished)),h8(this),y(e=>this.closeErased(e)),pu.subscribe(e=>void(e&&this.rechecks.allFinished())),K(()=>{pu.value&&pe(()=>this.current.value?.unread.value&&this.current.value.open())
}))
}
start(){this.ends.push(this.visits.start(),this.rechecks.start(),f6(this.socket)),this.socket.start(),this.only||this.ends.push(this.lists.start()),this.ends.push(this.chosen.subscribe(e=>void(e&&o()))),ox(this.store,()=>this.conversations.value.keys())
}
stop(){for(let e
 of this.ends)e();
this.socket.stop()
}
time(){return rn.now()}
get isSettled(){return Date.now()-this.since>ux}
get isServing(){let{value:e}=this.own
;return e?.state!==`not_ready`||e.busy>0||this.wanted.value===`ready`}
get wantsToWrite(){return this.chosenFrom!==!1&&(this.chosenFrom===hu||document.activeElement===document.body)}
choose(e,n=!0){this.chosenFrom=n&&!gp()&&hu;
let r=this.current.peek()
;t(()=>{let t={open:e??``,...n&&{item:``},...n&&$.peek()===`contacts`&&{view:``}}
;this.only||N(t,{step:n&&e!==this.chosen.peek()}),this.current.value?.open()
}),r&&r.session!==e&&this.closeIfParked(r),e&&n&&this.rechecks.now(e)
}
isActive(e){let t=this.conversations.value.get(e)
;return!!t?.isHeld&&hl(t.facts.value)}
async pull(e,t){if(this.pulling.value.has(e))return;this.pulling.value=new Set(this.pulling.value).add(e);
let n=this.chosen.peek()
;try{await R(`POST /v1/sessions/{session}/pull`,{path:{session:e},body:{id:rt(),...t&&{from:t}}}),this.showAssigned(e,n)
}catch(e){this.trouble.value=fn(e)
}finally{this.pulling.value=new Set([...this.pulling.value].filter(t=>t!==e)),this.lists.refresh()
}}
showAssigned(e,t=this.chosen.peek()){this.open(e,`own`),t===this.chosen.peek()&&this.choose(e),this.lists.refresh()
}
chooseLiveChat(e=l4.flatMap(e=>this.order.value[e])[0]){e&&!this.chosen.value&&$.value===`mine`&&!gp()&&this.choose(e,!1)
}
accept({reservation:e,session:t}){this.offered.end(e);
let{model:n}=this.open(t,`assigned`)
;this.choose(t),n.thread.post({op:`accept`,reservation:e,id:`accept-${e}`})
}
decline({reservation:e,session:t}){this.socket.send({op:`decline`,session:t,reservation:e,id:`decline-${e}`})&&this.offered.end(e)
}
async go(e,t=``){let n={id:rt(),state:e,...t?{reason:t}:{}}
;this.wanted.value=e;
try{await R(`POST /v1/agents/me/state`,{body:n})
}catch(e){e instanceof oa&&(this.trouble.value=mr(e.details))
}finally{this.wanted.value=null
}}
close(e,n=!1){let r=new Map(this.conversations.value)
;r.get(e)?.source.peek()===`record`&&r.get(e)?.model.dispose(),r.delete(e),t(()=>{this.conversations.value=r,this.chosen.value!==e||n||(this.choose(null,!1),this.chooseLiveChat())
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
let r=new s8(e,this,t)
;return this.conversations.value=new Map(this.conversations.value).set(e,r),t===`assigned`&&this.watchRefusal(r),r}
watchRefusal({session:e,model:t}){let n=K(()=>{let r=t.outbox.value.find(({frame:e,state:t})=>e.op===`accept`&&t===`refused`)
;(t.events.value.length!==0||r)&&queueMicrotask(()=>{n(),r&&(this.trouble.value=mr(r.refusal??{}),t.withdraw(r),t.events.value.length===0&&this.close(e))
})
})
}
onConnect(){this.since=Date.now(),this.offered.proveAgain(),g6(this);
let e=new Set(this.conversations.value.keys())
;setTimeout(()=>this.settle(e),ux)
}
settle(e){if(this.socket.state.value===`connected`){for(let{session:t,model:n}
of this.held.value)e.has(t)&&n.thread.seq===0&&n.thread.outbox.length===0&&this.close(t);
this.chooseLiveChat()
}}
receive(e){if((e.alert||e.agent&&e.agent.busy!==this.own.value?.busy)&&this.lists.refresh(),e.offer)this.offered.add(e.offer);
else if(e.offer_ended)this.offered.end(e.offer_ended.reservation);
else if(e.agent)this.own.value=e.agent;
else if(e.board)_6(this.board,e.board);
else if(e.refused?.field===`parts`)d6(this.socket);
else if(e.event&&e.session){if(this.visits.released.has(e.session)&&e.event.seq>1)return;let t=this.open(e.session,`assigned`)
;this.chooseLiveChat(e.session),t.model.receive(e)
}}
keepFinished(e){this.tab.set(`finished`,e.slice(0,lx));
for(let t
 of e.slice(lx))t!==this.chosen.peek()&&queueMicrotask(()=>this.close(t))
}
}
;function fx(){let e=ci.value?.agent
,{value:t}=h2
,n=oi(()=>ci.value?new dx(ci.value,t):null,[e,t])
;return q(()=>{if(!n)return;n.start(),!t&&dr.get(`push`)&&F(async()=>{let{resumePush:e}=await import(`./preferences-push.js`)
;return{resumePush:e}},__vite__mapDeps([47,43,1,2]),import.meta.url).then(({resumePush:e})=>e());
let e=t?void 0:ef(n)
;return()=>{e?.(),n.stop()
}},[n]),n?t?p(g2,{desk:n,session:t},t):p(px,{desk:n},e):p(ee,{})}
function px({desk:e}){let t=I(null)
,n=I(!1)
,r=I(null)
,i=I(!1)
,{value:a}=e.current
,{value:o}=e.chosen
,c=$.value===`contacts`
,l=_t(()=>$.value===`all`&&!!s.value.item).value
,u=!o&&!l&&!c
,d=oi(()=>({showCommands:()=>t.value=t.value?null:_y(e,d),showKeys:()=>n.value=!0,showPerson:e=>i.value=e??!i.value}),[e])
,f=_t(()=>ua.value&&!!e.board.value?.waiting.length).value
;en(()=>{c6.value=t.value!==null
}),q(()=>{f&&t.peek()&&(t.value=_y(e,d))
},[f]),q(()=>{let t=t=>{let n=t.target
,r=n.matches(`input, textarea, select`)
,a=t.defaultPrevented||t.isComposing?null:ol(t)
;if(!a||a.name===`keys`&&r)return;let o=document.querySelector(`dialog[open], :popover-open`)!==null
,s=a.name===`finish`&&n.closest(`form.conclude`)
;(!o||a.name===`commands`||s)&&(a.name===`write`&&(i.value=!1),i2(a,e,d)&&t.preventDefault())
}
;return window.addEventListener(`keydown`,t),()=>window.removeEventListener(`keydown`,t)},[e]);
let m=_r(null)
;return ui(()=>{i.value=!1,!o&&document.activeElement===document.body&&m.current?.focus(),m.current=document.querySelector(`.line[data-session="${CSS.escape(o??``)}"]`),m.current?.scrollIntoView({block:`nearest`})
},[o]),q(()=>{ma.peek()&&o&&(e.visits.load(),e.lists.refresh(),e.rechecks.now(o))
},[ma.value]),p(pt,{page:c?`contacts`:`inbox`,socket:e.socket,status:p(r6,{desk:e}),isServing:e.isServing,onKeys:d.showKeys,class:c||u?`desk`:`desk full-width`,children:[p(`main`,{class:u?`shows-list`:``,children:[p(g3,{desk:e,onCommands:d.showCommands}),l?p(sp,{}):c?p(up,{opened:r}):a?p(`div`,{class:`panel`,"data-phase":a.facts.value.phase,"data-session":a.session,children:[p(ny,{desk:e,one:a,onPerson:()=>d.showPerson()}),p(p2,{desk:e,one:a,isOpen:i.value,onClose:()=>i.value=!1})]},a.session):o?p(a6,{desk:e,session:o}):p(i6,{desk:e}),p(o2,{desk:e})]}),t.value&&p(gf,{all:t.value,customer:a?.name??``,onContact:e=>{e.contact_id===a?.facts.value.link?.contact_id?d.showPerson(!0):r.value=e
},onClose:()=>t.value=null}),r.value&&p(pc,{summary:r.value,conversation:a&&e.isActive(a.session)?{session:a.session,name:a.name}:void 0,actions:p(no,{recipient:{name:r.value.names[0]??``,identifiers:r.value.identifiers},onOpen:t=>{r.value=null,e.newMessage.value=t
}}),onOpen:({session:t})=>{r.value=null,e.choose(t)
},onClose:()=>r.value=null}),e.newMessage.value&&p(pf,{desk:e,recipient:e.newMessage.value}),n.value&&p(hf,{onClose:()=>n.value=!1})]})}
var mx=520
;function hx({height:e,scale:t}){let n=gp()&&e*t<mx
;document.body.classList.toggle(`short`,n),document.body.style.setProperty(`--visible-height`,n?`${e*t}px`:null),n&&t===1&&scrollTo(0,0)
}
function gx(){let e=window.visualViewport
;if(e){hx(e);
for(let t
 of[`resize`,`scroll`])e.addEventListener(t,()=>hx(e))
}navigator.serviceWorker?.addEventListener(`message`,({data:e})=>N({..._p(`mine`),open:e.open},{step:!0}))
}
export{tg as A,$ as B,n0 as C,hg as D,l1 as E,mm as F,X as G,el as H,um as I,al as K,sm as L,ch as M,oh as N,gg as O,lh as P,gp as R,g1 as S,d1 as T,_c as U,Q as V,rl as W,i0 as _,cb as a,u0 as b,db as c,_2 as d,i4 as f,ov as g,uv as h,ab as i,sh as j,_g as k,tb as l,lv as m,fx as n,lb as o,fv as p,Y as q,ob as r,fb as s,gx as t,ub as u,a0 as v,t0 as w,e0 as x,o0 as y,_p as z};