const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./collaboration-InviteDialog.js`,`./shared.js`,`./shared.css`,`./assist-assist.js`,`./channels.js`,`./talk.js`,`./macros.js`,`./talk.css`,`./channels.css`,`./assist.css`,`./email-email.js`,`./Recipients.js`,`./Recipients.css`,`./commands-KeyList.js`,`./palette.css`,`./commands-Palette.js`,`./contacts.js`,`./labels.js`,`./contacts.css`,`./parking-ParkDialog.js`,`./list-AwayDialog.js`,`./inbox-BulkActions.js`,`./inbox.css`,`./followUps-Reply.js`,`./Reply.css`,`./corrections-AfterClose.js`,`./corrections.css`,`./corrections-MergeDialog.js`,`./routing-Routing.js`,`./Routing.js`,`./Routing.css`,`./search-search.js`,`./search.css`,`./inbox-Directory.js`,`./side-Earlier.js`,`./preferences-SavedViews.js`,`./i18n2.js`,`./preferences-Notifications.js`,`./push.js`,`./Notifications.css`,`./review-Review.js`,`./Review.css`,`./preferences-push.js`]))=>i.map(i=>d[i])
;import{$ as e,$r as t,A as n,At as r,Bn as i,C as a,Cn as o,D as s,Dn as c,Dt as l,E as u,En as d,Et as f,F as p,Fn as m,Ft as h,G as g,Gn as _,Gr as v,H as y,Hn as b,Hr as x,Ht as S,I as C,In as w,J as ee,Jn as te,Jr as ne,Jt as re,K as ie,Ln as T,Lr as ae,Mn as oe,Mr as se,Mt as ce,Nn as E,Nr as D,Nt as le,O as ue,On as de,Ot as fe,P as pe,Pn as me,Qr as he,R as ge,Rn as O,Rr as _e,Rt as et,S as k,Sn as tt,Sr as nt,T as rt,Tn as it,Tr as at,Tt as A,U as ot,Un as j,Ur as M,V as st,Vn as N,Vt as ct,W as lt,Wn as ut,Wr as dt,Wt as ft,X as pt,Xn as P,Xr as mt,Y as ht,Yn as gt,Yr as F,Zr as _t,_ as en,_n as tn,ai as nn,an as rn,at as I,b as an,bn as on,br as sn,cr as cn,ct as ln,dn as un,dr as dn,dt as fn,ei as L,en as pn,et as mn,fn as hn,fr as gn,ft as _n,g as er,gr as tr,h as nr,hr as rr,in as ir,ir as R,it as ar,j as or,jn as sr,jr as cr,jt as lr,k as z,kn as ur,kt as dr,li as B,ln as fr,lt as V,mn as pr,mr,mt as hr,ni as H,nn as gr,nr as _r,nt as ei,oi as ti,or as ni,ot as ri,p as ii,pn as ai,pr as oi,pt as si,qn as ci,qt as li,rn as ui,rt as di,ti as U,tn as fi,tr as W,tt as pi,ui as G,un as mi,ur as hi,ut as gi,v as _i,vn as ea,vt as ta,w as na,wn as ra,wr as K,wt as ia,x as aa,xn as oa,y as sa,yn as ca,yr as la,z as ua,zn as da,zt as q}from"./shared.js";import{B as fa,C as pa,D as ma,E as ha,G as ga,K as _a,N as eo,P as to,S as no,V as ro,at as io,b as ao,i as oo,j as so,n as co,nt as lo,o as uo,ot as fo,q as po,rt as mo,s as ho,t as go,tt as _o,v as es,w as ts,x as ns,z as rs}from"./channels.js";import{C as is,D as as,F as os,M as ss,N as cs,P as ls,S as us,T as ds,_ as fs,b as ps,c as ms,i as hs,k as gs,n as _s,o as ec,r as tc,s as nc,t as rc,v as ic,w as ac,x as oc,y as sc}from"./talk.js";import{i as cc,n as lc,r as uc,t as dc}from"./macros.js";import{d as fc,f as pc,i as mc,n as hc,r as gc}from"./contacts.js";var J=dt({"title.calm":`Holdfast Inbox`,"title.offer":`{name} is waiting`,"title.unread":`({count}) Holdfast Inbox`,"notify.reply":`New message: {name}`,"notify.offer":`{name} is waiting for you`,"own.ready":`Available`,"own.notReady":`Unavailable`,"own.unsure":`{state} (not confirmed)`,"own.go":`Set to Available`,"own.rest":`Set to Unavailable`,"own.toggle":`Toggle availability`,"own.menu":`Set status`,"away.go":`Away until…`,"away.title":`Absence`,"away.hint":`Your conversations stay yours. Until you return, the team sees at once those that need a reply.`,"away.day":`First day back`,"away.save":`Save`,"away.end":`I am back`,"own.notifications":`Notifications…`,"own.signOut":`Sign out`,"reason.break":`Break`,"reason.lunch":`Lunch`,"reason.after":`After-call work`,"reason.training":`Training`,"sound.off":`Sound: off`,"sound.low":`Sound: low`,"sound.full":`Sound: on`,"offer.title":`Offers`,"offer.left":`seconds left`,"offer.waits":`Wait time {time}.`,"offer.before":`Previously offered to {names}.`,"offer.afterwards":`The chat has ended and needs follow-up.`,"offer.accept":`Accept`,"offer.decline":`Decline`,"offer.acceptWhom":`Accept {name}`,"offer.declineWhom":`Decline {name}`,"list.title":`Conversations`,"list.waiting":`Live: needs reply`,"list.answered":`Live: replied`,"list.filing":`Wrap-up`,"list.finished":`Completed`,"line.writes":`Typing…`,"line.taking":`Connecting…`,"line.draft":`Draft:`,"line.unread":{one:`unread message`,other:`unread messages`},"sheet.title":`Conversation with {name}`,"sheet.back":{one:`Back to list, {count} waiting`,other:`Back to list, {count} waiting`},"sheet.closes":`This chat is inactive and will close in {time} unless a message is sent.`,"sheet.leftMessage":`Left a message`,"sheet.awayEmail":`{name} is away and will get your reply by email, at {email}.`,"sheet.away":`{name} is away and will see your messages on return.`,"lost.since":`Offline since {time}.`,"lost.writeOn":`You can keep typing. Messages are sent when the connection is restored.`,"pending.anyway":`Send anyway`,"pending.again":`Retry`,"pending.back":`Cancel sending`,"write.to":`Message type`,"write.toCustomer":`Reply to {name}`,"write.toColleagues":`Internal note`,"write.unseen":`Not visible to {name}`,"write.whisper":`Add note`,"write.forwardUndone":`Your draft is back under Forward by email in the original conversation.`,"write.lostFile":`The browser no longer has {file}. Attach it again.`,"write.whisperHint":`Write an internal note`,"write.how":`{key}: internal note`,"write.back":`{key}: reply to customer`,"responses.open":`Responses`,"responses.title":`Responses`,"responses.seen":`Preview for {name}`,"responses.noFile":`Remove attachment`,"responses.take":`insert`,"responses.none":`No matching responses. Press Enter to send the text as typed.`,"choices.open":`Add quick replies`,"choices.lines":`Quick replies, one per line`,"choices.drop":`Remove quick replies`,"transfer.go":`Transfer`,"transfer.long":`Transfer to a queue or agent`,"transfer.to":`Queue or agent`,"transfer.kind":`Transfer to`,"transfer.queue":`Queue`,"transfer.colleague":`Agent`,"transfer.name":`Name`,"transfer.agentAway":`{name} cannot accept now. The customer will wait, or get another agent.`,"transfer.queueAway":`Nobody in this queue can accept now. The customer will wait.`,"transfer.note":`Transfer note`,"transfer.unknown":`No queue or agent is named {name}. Choose one of: {names}.`,"more.title":`More`,"more.close":`End chat and start wrap-up`,"more.leave":`Return to queue`,"more.leaveCoaching":`Leave conversation`,"done.taking":`Connecting to {name}…`,"done.file":`The chat has ended. Choose an outcome and complete it.`,"done.done":`Completed.`,"done.as":`Completed: {result}.`,"done.next":`Next: {name}`,"done.close":`Dismiss`,"person.title":`Customer`,"person.long":`Show customer details and history`,"person.close":`Close`,"person.proved":`Verified: {identity}`,"person.said":`Unverified`,"earlier.title":`Previous conversations`,"earlier.all":`Show all {count}`,"past.title":`Previous conversation: {service}, {day}`,"past.back":`Back to current conversation`,"past.loads":`Loading conversation…`,"notes.later":`Cancel`,"people.title":`Participants`,"people.you":`You`,"people.away":`Away`,"people.writes":`Typing`,"people.watches":`Monitoring`,"people.coaches":`Coaching`,"people.bot":`Bot`,"people.youAnswer":`Agent`,"people.answers":`Agent`,"finish.long":`Complete with an outcome`,"finish.result":`Outcome`,"finish.note":`Closing note`,"finish.go":`Complete`,"finish.unknown":`No outcome is named {name}. Choose one of: {names}.`,"embedded.notYours":`This conversation appears here when it is offered or assigned to you.`,"empty.title":`No open conversations`,"empty.nobody":`No customers waiting`,"empty.queued":{one:`{count} live chat in the queue`,other:`{count} live chats in the queue`},"empty.offer":`Select Accept or press {key}.`,"empty.some":`No conversation selected`,"empty.ready":`You are available. A sound plays when a live chat is offered to you.`,"empty.notReady":`You are unavailable, so no live chats are offered to you.`,"status.room":`of {capacity} live chats`,"status.line":{one:`{count} in queue, waiting {time}`,other:`{count} in queue, longest wait {time}`},"status.nobody":`0 in queue`,"status.unsent":{one:`{count} unsent message`,other:`{count} unsent messages`},"status.try":`Reconnect now`,"status.mute":`Click anywhere to enable sound`,"trouble.close":`Close`,"commands.title":`Commands`,"commands.find":`Search commands and conversations`,"commands.here":`Conversation with {name}`,"commands.self":`You`,"commands.others":`Conversations`,"commands.none":`No matches`,"commands.choose":`select`,"commands.do":`run`,"keys.title":`Keyboard shortcuts`,"keys.accept":`Accept offer`,"keys.decline":`Decline offer`,"keys.next":`Next conversation`,"keys.previous":`Previous conversation`,"keys.nth":`Go to conversation 1 to 9`,"keys.part":`Move between panels`,"keys.write":`Focus the message box`,"keys.change":`{command}, {key}: change shortcut`,"keys.press":`Press keys`,"keys.how":`To change a shortcut, select it and press the new keys. Escape restores the default.`,"keys.taken":`{key} is already in use.`,"keys.bare":`{key} is needed for typing. Combine it with Ctrl or Alt.`,"keys.close":`Close`,"reason.noAnswer":`No answer`,"own.noAnswer":`You are now unavailable because of missed offers.`,"status.load":`of {capacity} capacity in use`,"status.external":`External work: {names}`,"person.verified":`Verified`,"person.previous":`Last agent`,"commands.findContacts":`Search commands, conversations and contacts`,"commands.contacts":`Contacts`,"why.title":`Why me:`,"why.preferred":`You are this customer's preferred agent.`,"why.only":`You are the only eligible agent.`,"why.first":`Best match of {count} eligible agents, idle for {idle}.`,"why.skills":`Skills: {skills}.`,"why.expanded":`Routing was expanded to tier {tier}.`,"offer.consult":`{name} asks for a consult`,"offer.conference":`{name} invites you to a conference`,"offer.colleague":`A colleague`,"pull.takeWhom":`Take {name}`,"invite.go":`Invite`,"invite.long":`Invite a colleague`,"invite.find":`Search by name, skill or queue`,"invite.whom":`Colleague or queue`,"invite.load":`load {load} of {capacity}`,"invite.available":`{count} available`,"invite.signedOut":`Signed out`,"invite.mode":`Type`,"invite.consult":`Consult`,"invite.consultHint":`Hidden from {name}. The colleague writes only internal notes.`,"invite.conference":`Conference`,"invite.conferenceHint":`The colleague joins visibly and can write to {name}.`,"invite.note":`Note for the colleague`,"invite.notSignedIn":`This colleague is not signed in.`,"invite.atCapacity":`This colleague does not have enough free capacity.`,"people.consult":`Consulting`,"people.conference":`In conference`,"people.invited.consult":`Asked to consult`,"people.invited.conference":`Invited to conference`,"colleague.conference":`Add to conference`,"colleague.conferenceWhom":`Add {name} to the conference`,"colleague.transfer":`Transfer`,"colleague.transferWhom":`Transfer to {name}`,"colleague.remove":`Remove`,"colleague.removeWhom":`Remove {name}`,"colleague.cancelWhom":`Cancel the invitation to {name}`,"colleague.leave.consult":`Leave consult`,"colleague.leave.conference":`Leave conference`,"transfer.step":`Flow step`,"transfer.toOrStep":`Queue, agent or flow step`,"transfer.return":`Offer the conversation to me afterwards`,"park.go":`Snooze`,"park.long":`Snooze this conversation`,"park.hint":`Until the customer writes, or until:`,"park.until":`Snooze until {due}`,"park.options":`More options`,"park.due":`Until`,"park.workbin":`Keep for`,"park.onDue":`If the customer has not written by then`,"park.route":`Open it again`,"park.close":`Complete it`,"park.note":`Note for the next agent`,"park.send":`Send and snooze`,"done.parked":`Snoozed until {due}.`,"followUp.unanswered":`Not answered`,"followUp.undelivered":`Not delivered`,"followUp.text":`Your reply`,"followUp.send":`Send reply`,"followUp.dismiss":`Dismiss`,"followUp.close":`Close`,"followUp.gone":`A colleague has already replied to this conversation or dismissed it.`,"followUp.channel":`Your reply starts a new conversation on the customer's channel.`,"followUp.email":`The customer gets your reply by email and in the chat window.`,"followUp.template":`The reply window has closed. You can only send an approved template.`,"followUp.no_email_address":`There is no email address to write to. The customer sees your reply only if they return to the chat.`,"followUp.no_public_url":`This service sends no email without a public URL. The customer sees your reply only if they return to the chat.`,"followUp.no_mail_server":`Email is not set up. The customer sees your reply only if they return to the chat.`,"followUp.email_bounced":`The email address was rejected. The customer sees your reply only if they return to the chat.`,"followUp.email_failed":`The last email could not be sent. If your reply fails too, the conversation is listed again.`,"followUp.session_open":`A later conversation with this customer is open. Reply there.`,"followUp.unconfigured":`The customer cannot be reached: the channel no longer exists, or the unit has no service.`,"followUp.opted_out":`The customer cannot be reached: they have opted out of messages on this channel.`,"followUp.blocked":`The customer cannot be reached while they are blocked.`,"followUp.reply_window_closed":`The customer cannot be reached: the reply window has closed, and the channel has no template.`,"workbin.resume":`Resume`,"workbin.resumeWhom":`Resume {name}`,"thread.title":`Earlier in this thread`,"tags.title":`Conversation tags`,"tags.add":`Add tag`,"line.overdue":`Overdue`,"sheet.overdue":`The reply to {name} is overdue.`,"list.compose":`Start a conversation`,"list.rejected":`Not saved: {name}`,"done.why":`Why?`,"done.whyLong":`Routing details`,"done.coach":`Monitor or coach`,"finish.spam":`Mark as spam`,"finish.noReply":`No reply needed`,"finish.send":`Send and complete`,"assign.go":`Assign`,"assign.title":`Assign this conversation`,"assign.me":`Assign to me`,"assign.find":`Find a colleague or team`,"assign.queue":`Team, unassigned`,"mention.title":`Colleagues`,"mention.hint":`Write an internal note. Type @ to notify a colleague.`,"mention.notifies":`Notifies {names}`,"sheet.replying":{one:`{names} is replying…`,other:`{names} are replying…`},"sheet.replyDue":`Reply by {due}`},{de:()=>M(()=>import(`./desk-de.js`),[],import.meta.url)})
,_c={commands:`Ctrl K`,keys:`?`,accept:`Alt A`,decline:`Alt N`,ready:`Alt R`,next:`Alt ↓`,previous:`Alt ↑`,nth:`Alt 1…9`,whisper:`Alt W`,transfer:`Alt T`,person:`Alt P`,finish:`Ctrl E`,part:`F6`,write:`Esc`,invite:`Alt I`,tag:`Alt G`,park:`Alt L`,sendAndPark:`Ctrl Enter`,sendAndComplete:`Ctrl Shift Enter`}
,el=[`keys`,`nth`,`part`,`write`,`sendAndPark`,`sendAndComplete`]
,tl=new la(`localStorage`,`holdfast.desk.`)
,nl=U(tl.get(`keys`)??{})
,Y=e=>nl.value[e]??_c[e]
;function rl(e,t){let n=Object.keys(_c)
;if(t&&n.some(n=>n!==e&&Y(n)===t))return!1;let{[e]:r,...i}=nl.value
;return nl.value=t&&t!==_c[e]?{...i,[e]:t}:i,tl.set(`keys`,nl.value),!0}
var il={ArrowDown:`↓`,ArrowUp:`↑`,Escape:`Esc`," ":`Space`}
;function al({key:e,code:t,altKey:n,ctrlKey:r,metaKey:i,shiftKey:a}){if(n&&r)return null;let o=/^[a-z0-9]$/i.test(e)?e:t.match(/^(?:Key|Digit)(.)$/)?.[1]??e
,s=il[e]??(n?o:e)
,c=[(r||i)&&`Ctrl`,n&&`Alt`,a&&s.length>1&&`Shift`].filter(Boolean)
;return[...c,s.length===1&&c.length?s.toLocaleUpperCase(`en`):s].join(` `)}
function ol(e){let t=al(e)
;if(!t)return null;let n=t.match(/^Alt ([1-9])$/)?.[1]
;if(n)return{name:`nth`,nth:Number(n)};let r=Object.keys(_c).find(e=>Y(e)===t)
;return r?{name:r}:null}
function sl({tier:e,eligible:t,idle_s:n,levels:r}){if(e===0)return J(`why.preferred`);let i=_(r)
;return[t>1?J(`why.first`,{count:t,idle:ln(n)}):J(`why.only`),i&&J(`why.skills`,{skills:i}),e>1&&J(`why.expanded`,{tier:e})].filter(Boolean).join(` `)}
function cl({mode:e,from:t,nick:r,session:i},a){if(e)return J(`offer.${e}`,{name:t?v(c(t)):J(`offer.colleague`)});let o=n(r,i)
;return J(a,{name:a===`title.offer`?o:v(o)})}
function ll({offer:e,rings:t,onAccept:r,onDecline:i}){let{nick:a,service:o,queue:s,since:l,afterwards:u,agents:f=[],deadline:p,heard:m,mode:h,reasons:g,channel:_}=e
,y=e.note||e.summary||e.first
,b=Date.parse(p)
,x=Math.max(0,Math.ceil((b-I.value)/1e3))
,S=n(a,e.session)
,C=[o&&ut(o),N(s)].filter((e,t,n)=>e&&n.indexOf(e)===t)
,w=f.map(c).join(`, `)
,ee=d(`span`,{class:`left`,children:[x,d(`span`,{class:`unseen`,children:[` `,J(`offer.left`)]})]})
,te=d(`div`,{class:`tide`,style:{"--t":(b-I.value)/Math.max(1,b-m)}})
;return t?d(`li`,{class:`offer rings ${h||g?`explained`:``}`,"data-reservation":e.reservation,children:[d(`div`,{class:`row`,children:[d(`div`,{class:`grow`,children:[d(`b`,{dir:`auto`,children:S}),d(`p`,{class:`row small-text soft`,children:[_?d(io,{channel:_}):d(ra,{size:`small`}),d(`span`,{class:`cut`,children:C.join(`, `)})]})]}),ee]}),h&&d(`b`,{children:cl(e,`title.offer`)}),y&&d(`p`,{class:`first`,dir:`auto`,title:y,children:y}),u&&d(`p`,{class:`small-text`,children:J(`offer.afterwards`)}),!u&&!h&&(l||w)&&d(`p`,{class:`small-text soft`,children:[l&&J(`offer.waits`,{time:ln(ri(l))}),` `,w&&J(`offer.before`,{names:v(w)})]}),g&&!h&&d(`p`,{class:`small-text soft why-me`,children:[d(`b`,{children:J(`why.title`)}),` `,sl(g)]}),d(`div`,{class:`row`,children:[d(A,{primary:!0,class:`grow`,onClick:r,children:[J(`offer.accept`),` `,d(`kbd`,{children:Y(`accept`)})]}),d(A,{onClick:i,children:J(`offer.decline`)})]}),te]}):d(`li`,{class:`offer brief`,"data-reservation":e.reservation,children:[d(`b`,{class:`cut grow`,dir:`auto`,title:[C.join(`, `),y].filter(Boolean).join(`
`),children:h?`${J(`invite.${h}`)}: ${S}`:S}),d(io,{channel:_,bare:!0}),ee,d(A,{small:!0,"aria-label":J(`offer.acceptWhom`,{name:S}),onClick:r,children:J(`offer.accept`)}),d(A,{bare:!0,small:!0,iconLabel:J(`offer.declineWhom`,{name:S}),icon:q,onClick:i}),te]})}
function ul(e,t,n){let r=e=>({consults:e,invitedAs:e.findLast(({agent:e})=>e===n)?.mode??null})
;switch(t.type){case`identified`:return{link:t};case`consult_requested`:return r([...e.consults,{consult:t.seq,mode:t.mode,target:t.target,agent:``}]);case`consult_offered`:case`consult_offer_ended`:return{};case`consult_accepted`:return r(e.consults.map(e=>e.consult===t.consult?{...e,agent:t.agent}:e));case`consult_ended`:return r(e.consults.filter(({consult:e})=>e!==t.consult));case`parked`:return{parked:t,overdue:null};case`unparked`:return{parked:null};case`inbox_changed`:return t.why===`routed`?{inbox:null}:{inbox:t,...t.state===`open`&&{parked:null},...!t.waiting_since&&{overdue:null}};case`seen`:return t.agent===n&&t.through>=e.mention?{mention:0}:{};case`completing`:return{completing:t};case`completion_canceled`:return{completing:null};case`linked`:return t.relation===`merged_into`?{mergedInto:t.linked_session}:{};case`tags_changed`:return t.of===`contact`?{}:{tags:[...new Set([...e.tags,...t.added])].filter(e=>!t.removed.includes(e))};case`rule_applied`:case`follow_up_resolved`:return{};case`reply_deadline_missed`:return{overdue:t.kind}}}
var dl={link:null,consults:[],invitedAs:null,parked:null,inbox:null,completing:null,mergedInto:``,mention:0,wasMentioned:!1,tags:[],overdue:null,phase:`taking`,isClosed:!1,service:``,channel:``,queue:``,unit:``,thread:``,assigned:``,customer:0,nick:``,contact:{},data:{},email:null,identity:``,me:0,audience:`all`,here:new Map,since:null,last:null,read:0,disposition:``,closesAt:null,doneAt:``}
,X=({phase:e,audience:t,invitedAs:n})=>e===`open`&&t===`all`&&!n
,fl=({inbox:e,isClosed:t})=>e?.why===`with_bot`&&!t
,pl=e=>e.overdue!==null&&X(e)
,ml=({phase:e})=>e!==`done`&&e!==`reading`
;function hl(e,t){return e.inbox?{...e,phase:e.isClosed||e.completing?`done`:`open`,audience:`all`,invitedAs:null}:t&&(e.phase===`taking`||e.phase===`done`)?{...e,phase:`reading`}:e}
function gl(e,t){if(e.invitedAs===`consult`)return e;let n=e.inbox?e.inbox.waiting_since??null:t
;return{...e,since:e.isClosed||e.parked||!ml(e)?null:n}}
function _l(e,t,n){switch(t.type){case`created`:{let{service:e,channel:n=``,contact:r={},data:i={},identity:a=``,unit:o=``,thread:s=``}=t
;return{...dl,service:e,channel:n,unit:o,thread:s,contact:r,data:i,identity:a}}case`joined`:return au(e,t.party,n);case`left`:return ou(e,t,n);case`away`:case`back`:return{...e,here:uu(e.here,t.party,{away:t.type===`away`})};case`message`:return su(e,t);case`notice`:return lu(e,t);case`attachment_pending`:return su(e,{...t,type:`message`,text:t.name??``});case`message_edited`:return tu(e,t.of,t.text,t.seq);case`message_deleted`:return tu(e,t.of,``);case`message_redacted`:return t.field?e:nu(e,t);case`reaction`:return t.emoji?{...e,last:{seq:t.seq,text:t.emoji,at:t.at,by:t.by??0}}:e;case`data`:return{...e,data:du(e.data,t.set,t.removed)};case`delivery_target_added`:return t.kind===`email`?{...e,email:{target:t.target,address:t.address??``}}:e;case`delivery_target_removed`:return t.target===e.email?.target?{...e,email:null}:e;case`note`:return t.mentions?.includes(n)?{...e,mention:t.seq,wasMentioned:!0}:e;case`transferred`:return e.inbox&&`step`in t.to?eu({...e,inbox:null,parked:null},t.at):e;case`idle_alert`:return{...e,closesAt:t.closes_at};case`queued`:return{...e,queue:t.queue};case`assigned`:return ru(e,t,n);case`disposition`:return{...e,disposition:t.code};case`closed`:{let t=e.phase===`open`?`wrap-up`:e.phase
;return{...e,isClosed:!0,phase:t,since:null,closesAt:null,parked:null,overdue:null,completing:null}}case`concluded`:{let r=t.agent===e.assigned?{...e,assigned:``}:e
;return t.agent===n?eu(r,t.at):r}case`stopped`:return eu(e,t.at);case`identified`:case`consult_requested`:case`consult_offered`:case`consult_offer_ended`:case`consult_accepted`:case`consult_ended`:case`parked`:case`unparked`:case`inbox_changed`:case`seen`:case`completing`:case`completion_canceled`:case`linked`:case`rule_applied`:case`tags_changed`:case`follow_up_resolved`:case`reply_deadline_missed`:return iu(e,t,n);default:return t.type,e}}
var eu=(e,t)=>e.phase===`done`?e:{...e,phase:`done`,since:null,closesAt:null,doneAt:t}
,tu=(e,t,n,r)=>e.last&&e.last.seq===t?{...e,last:{...e.last,text:n,...r&&{edit:r}}}:e
;function nu(e,{of:t,ranges:n}){let{last:r}=e
,i=r&&(r.edit??r.seq)===t
;return{...e,last:i?{...r,text:nt(r.text,n)}:r}}
function ru(e,t,n){let r={...e,assigned:t.agent}
;return t.agent===n?{...r,phase:e.isClosed?`wrap-up`:`open`}:r}
function iu(e,t,n){let r={...e,...ul(e,t,n)}
;return t.type===`parked`?{...r,closesAt:null}:!e.invitedAs&&r.invitedAs===`consult`?{...r,since:t.at}:e.invitedAs&&!r.invitedAs&&e.assigned!==n?eu(r,t.at):r}
function au(e,t,n){let r=new Map(e.here).set(t.party,t)
;return t.role===`customer`?{...e,here:r,customer:t.party,nick:t.nick??``}:t.agent===n?{...e,here:r,phase:`open`,me:t.party,audience:t.audience??`all`}:{...e,here:r}}
function ou(e,{party:t,reason:n,at:r},i){let a=new Map(e.here)
;a.delete(t);
let o={...e,here:a}
;return e.audience!==`all`&&(e.invitedAs===`conference`||e.assigned===i)?o:t===e.me&&n!==`closed`&&e.phase===`open`?eu(o,r):o}
function su(e,t){let n=cu(e,t)
;if(e.invitedAs!==`consult`||t.audience!==`staff`)return n;let{seq:r,by:i=0,text:a,at:o}=t
;return{...n,last:{seq:r,text:a,at:o,by:i},since:i===e.me?null:e.since??o}}
function cu(e,{seq:t,by:n=0,text:r,at:i,audience:a,external:o,new_text:s}){if(a!==void 0&&a!==`all`)return e;let c=e.here.get(n)
,l={...e,closesAt:null,last:{seq:t,text:r,at:i,by:n,...s&&{new_text:s}}}
;return n===e.customer&&n?l:o||c?.role===`agent`||c?.role===`supervisor`?{...l,overdue:null}:e}
function lu(e,t){let{by:n=0}=t
;if(t.kind===`read`)return n===e.me&&n?{...e,read:Math.max(e.read,t.read)}:e;if(t.kind===`file`&&t.attachment)return e.last?.text?e:tu(e,t.attachment,t.name);if(t.kind===`file`)return su(e,{...t,type:`message`,text:t.name});if(t.kind!==`nick`)return ac(t)?{...e,closesAt:null}:e;let{nick:r}=t
,i=uu(e.here,n,{nick:r})
;return{...e,here:i,nick:n===e.customer?r:e.nick}}
function uu(e,t,n){let r=e.get(t)
;return r?new Map(e).set(t,{...r,...n}):e}
function du(e,t={},n=[]){let r={...e,...t}
;for(let e
 of n)delete r[e];
return r}
var fu=U(document.hasFocus())
,pu=()=>{fu.value=document.hasFocus()
}
;for(let e
 of[`focus`,`blur`])window.addEventListener(e,pu);
document.addEventListener(`visibilitychange`,pu);
var mu=null
;addEventListener(`focusin`,({target:e})=>{e.closest?.(`dialog`)||(mu=e)
});
var hu=3
,gu=120
,_u=[[659,0],[880,.16]]
,ed=U(!1)
,Z=null
;function td(){if(!(Z??=typeof AudioContext>`u`?null:new AudioContext)||Z.state===`running`)return;let{state:e}=Z
;Z.resume().then(()=>{ed.value=!1
}),ed.value=e===`suspended`&&!navigator.userActivation?.hasBeenActive
}
function nd(e,t,n){if(!Z)return null;let r=Z.createOscillator()
,i=Z.createGain()
;return r.frequency.value=t,i.gain.setValueAtTime(0,e),i.gain.linearRampToValueAtTime(n,e+.02),i.gain.exponentialRampToValueAtTime(.001,e+.5),r.connect(i).connect(Z.destination),r.start(e),r.stop(e+.5),r}
function rd(e,t){td();
let n=Z?.currentTime??0
,r=[]
;for(let i=0
;i<Math.min(Math.max(e,1),gu);i+=hu)for(let[e,a]
of _u)r.push(nd(n+i+a,e,t));
return()=>{for(let e
 of r)e?.stop()
}}
function id(e){td(),nd(Z?.currentTime??0,587,e/2)
}
function ad(e,t,n){if(typeof Notification>`u`||Notification.permission!==`granted`)return null;try{let r=new Notification(e,t)
;return r.onclick=()=>{window.focus(),n?.()
},r}catch{return null}}
function od(e){return[...e.held.value.filter(({unread:t,session:n})=>t.value>0&&e.isActive(n)).map(({session:t,name:n,unread:r})=>({session:t,name:n,count:r.value,open:()=>e.choose(t)})),...e.lists.unread.value.map(t=>({session:t.session,name:n(t.nick,t.session),count:1,open:()=>e.choose(t.session)}))]}
function sd(e,t){let n=new Map
,r=r=>{for(let[e,{note:t}]
of n)r.some(t=>t.session===e)||(t?.close(),n.delete(e));
let i=e.isSettled&&t.isFirst&&!t.isLookedAt
;for(let{session:e,name:t,count:a,open:o}
of r){let r=n.get(e)
,s=i&&a>(r?.count??0)?ad(J(`notify.reply`,{name:v(t)}),{tag:e},o):r?.note
;n.set(e,{count:a,note:s})
}}
,i=L(()=>{let t=od(e)
;_t(()=>r(t))
})
;return()=>{i(),r([])
}}
var cd=(e,t,n=``)=>`data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${it}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${n}</svg>`)}`
,ld={calm:cd(`#0b5f74`,`#fff`),unread:cd(`#0b5f74`,`#fff`,`<circle cx="19" cy="5" r="5" fill="#f3b766"/>`),rings:cd(`#d23a2b`,`#fff`)}
;function ud(e,t){document.title!==t&&(document.title=t);
let n=document.querySelector(`link[rel="icon"]`)
;n&&n.href!==ld[e]&&(n.href=ld[e])
}
var dd=class{constructor(e){this.isFirst=!navigator.locks,this.id=K(),this.looked=new Set,this.ended=new AbortController;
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
,fd=1e4
,pd=new la(`localStorage`,`holdfast.desk.`)
,md={off:0,low:.06,full:.25}
,hd=U(pd.get(`loudness`)??`full`)
;function gd(){typeof Notification<`u`&&Notification.permission==="default"&&Notification.requestPermission()
}
function _d(e){let n=new dd(e.agent)
,r=new Map
,i=new AbortController
;for(let e
 of[`pointerdown`,`keydown`])window.addEventListener(e,td,{signal:i.signal});
let a=t=>{let r=(Date.parse(t.deadline)-e.time())/1e3
,i=n.isFirst?rd(r,md[hd.peek()]):()=>{}
,a=n.isFirst&&!n.isLookedAt?ad(cl(t,`notify.offer`),{body:t.service??t.queue,tag:t.reservation}):null
;return()=>{i(),a?.close()
}}
,o=L(()=>{let t=e.offers.value
;for(let e
 of t)r.has(e.reservation)||r.set(e.reservation,a(e));
for(let[e,n]
of r)t.some(t=>t.reservation===e)||(n(),r.delete(e))
})
,s=t(()=>e.held.value.filter(t=>!fu.value||t!==e.current.value).reduce((e,t)=>e+t.unread.value,e.lists.unread.value.length))
,c=s.peek()
,l=0
,u=L(()=>{let t=s.value
;t>c&&e.isSettled&&n.isFirst&&Date.now()-l>fd&&(l=Date.now(),id(md[hd.peek()])),c=t
})
,d=sd(e,n)
,f=t(()=>e.held.value.filter(({facts:e})=>pl(e.value)).length)
,p=f.peek()
,m=L(()=>{f.value>p&&e.isSettled&&n.isFirst&&id(md[hd.peek()]),p=f.value
})
,h=L(()=>{let[t]=e.offers.value
;if(t)return ud(`rings`,cl(t,`title.offer`));let n=s.value
;ud(n?`unread`:`calm`,n?J(`title.unread`,{count:n}):J(`title.calm`))
})
;return()=>{for(let e
 of[o,u,d,m,h,...r.values()])e();
i.abort(),n.stop()
}}
var Q=dt({views:`Views`,"view.mine":`Mine`,"view.follow_up":`Follow-up`,"view.all":`All`,"empty.mine":`Nothing is assigned to you. New work is under Team.`,"empty.follow_up":`No conversations need a follow-up.`,partial:`This list may be incomplete at the moment.`,"status.waiting":`Waiting`,"status.active":`Active`,"status.wrap_up":`Wrap-up`,"status.unassigned":`Unassigned`,"status.parked":`Snoozed`,"status.follow_up":`Needs follow-up`,"status.closed":`Completed`,select:`Select {name}`,"select.all":`Select all`,selected:`{count} selected`,actions:`Actions for the selection`,take:`Take`,assign:`Assign`,tag:`Tag`,close:`Complete`,"assign.title":{one:`Assign {count} conversation`,other:`Assign {count} conversations`},"assign.hint":`Snoozed conversations move to this agent and stay snoozed.`,"assign.how":`Handover`,"assign.offer":`Offer now, then to colleagues`,"assign.keep":{one:`Keep for them for {count} hour`,other:`Keep for them for {count} hours`},"assign.kept":`They return to the queue after that time, or when the customer writes. Reply deadlines stop. Live chats cannot wait, and are offered now.`,"tag.title":{one:`Tag {count} conversation`,other:`Tag {count} conversations`},"tag.name":`Tag`,"close.title":{one:`Complete {count} conversation`,other:`Complete {count} conversations`},"close.hint":`Open chats end for the customer too, and unanswered ones move to Needs follow-up. Selected follow-ups are dismissed. That cannot be undone, except in the team inbox.`,"close.none":`None`,results:`Results`,"results.running":`Working on {number} of {total}…`,"results.done":`{done} of {total} succeeded`,"results.hide":`Hide results`,"done.taken":`Taken`,"done.transferred":`Transferred to {name}`,"done.offered":`Queued for {name}, or else the next available agent`,"done.moved":`Kept for {name}`,"done.tagged":`Tagged {name}`,"done.closed":`Completed`,"done.dismissed":`Follow-up dismissed`,"done.left":`Still open, because a colleague is in it`,"failed.notYours":`Take this conversation first.`,"failed.taken":`{name} has taken this conversation in the meantime.`,"failed.woken":`This conversation is no longer snoozed.`,"failed.ended":`This conversation has already ended.`,"failed.target":`This queue or agent cannot serve the conversation.`,unreadable:`Take this conversation to read it.`,withBot:`With the bot`,"withBot.hint":`Your reply takes over.`,takeOver:`Take over`,reopen:`Reopen`,loading:`Loading…`,pages:`List pages`,page:`Page {number}`,"page.empty":`This page has no entries.`,previous:`Previous`,next:`Next`,"contacts.search":`Search`,"contacts.example":`Name, email, phone or customer number`,"contacts.count":{one:`{count} contact`,other:`{count} contacts`},"contacts.paged":`This list is unsorted, because there are too many contacts. Search to find a person.`,"contacts.first":`The first {count} matches. Type more to narrow them.`,"contacts.none":`No contacts match.`,"contacts.empty":`No contacts yet. Customers appear here when they identify themselves, or when an admin imports them.`,"contacts.type":`Type the start of a name, or an email address, phone number or customer number.`,"view.team":`Team`,"view.open":`Open`,"view.snoozed":`Snoozed`,"view.go":`Go to {name}`,"empty.team":`Nobody is waiting for the team.`,"empty.open":`No conversations are open.`,"empty.snoozed":`No conversations are snoozed.`,"empty.filtered":`Nothing in this list matches.`,omitted:`Live chats not shown: {count}.`,"group.queued":`In the queue`,"group.live":`Live chats`,"group.mentions":`Mentions`,"group.waiting":`Needs reply`,"group.bot":`With the bot`,"group.answered":`Replied`,"group.snoozed":`Snoozed`,"group.follow_up":`Needs follow-up`,"status.open":`Open`,"status.late":`Waiting over {time}`,"status.overdue":`Overdue`,mentioned:`Mentioned`,unread:`Unread`,more:`Show more`,search:`Search this list`,"search.all":`Search all conversations`,filter:`Filter`,"filter.state":`Status`,"filter.queue":`Queue`,"filter.service":`Service`,"filter.channel":`Channel`,"filter.agent":`Agent`,"filter.unit":`Unit`,"filter.tag":`Tag`,checked:`Only the first {count} conversations were checked. Show more checks the next ones.`,"filter.web":`Web chat`,"filter.any":`Any`,"filter.remove":`Remove filter: {label}`,"select.none":`Clear selection`,spam:`Spam`,"done.assigned":`Assigned to {name}`,undo:`Undo`,"done.undone":`Open again`,"done.merged":`Merged into another conversation`,"merge.open":`Open that conversation`,"reopen.silently":`Reopen without a message`,"note.add":`Add a note`,"note.text":`Internal note`,merge:`Merge`,"merge.title":`Merge into another email`,"merge.hint":`This conversation closes. Its messages and later replies appear in the one that you choose. A merge cannot be undone.`,"merge.none":`This customer has no other open email on this channel.`,"merge.confirm":`{source} and {target} are the same person. Replies go only to {target}.`,"merge.unverified":`{address} (not verified)`,"done.spam":`Marked as spam`,conversation:`Conversation`,gone:`This conversation does not exist, or you do not have access to it.`,erased:`This conversation was erased. Its messages and files no longer exist.`},{de:()=>M(()=>import(`./inbox-de.js`),[],import.meta.url)})
;function ef(e,{consult:t,mode:n,agent:r}){let i=e.facts.value.consults.some(e=>!e.agent&&`agent`in e.target&&e.target.agent===r)
,a=(e,t)=>({name:e,label:J(`colleague.${e}Whom`,{name:c(r)}),run:t})
;return[...n===`consult`&&!i?[a(`conference`,()=>e.request({op:`consult`,agent:r,mode:`conference`}))]:[],a(`transfer`,()=>e.request({op:`transfer`,agent:r})),a(`remove`,()=>e.request({op:`end_consult`,consult:t}))]}
function tf({one:e,consult:t}){let n=[`consult`,`transfer`,`end_consult`].some(t=>e.isPending(t))
;return d(`div`,{class:`colleague-actions`,role:`group`,"aria-label":c(t.agent),children:ef(e,t).map(({name:e,label:t,run:r})=>d(A,{small:!0,title:t,disabled:n,onClick:r,children:J(`colleague.${e}`)},e))})}
function nf({one:e,consult:{consult:t,mode:n,target:r}}){let i=ms(r)
;return d(`li`,{children:[d(ia,{icon:et}),d(`span`,{class:`grow cut`,children:i}),d(`span`,{class:`small-text soft`,children:J(`people.invited.${n}`)}),X(e.facts.value)&&d(A,{bare:!0,small:!0,"aria-label":J(`colleague.cancelWhom`,{name:i}),onClick:()=>e.request({op:`end_consult`,consult:t}),children:J(`notes.later`)})]})}
var rf=V(async()=>(await M(async()=>{let{InviteDialog:e}=await import(`./collaboration-InviteDialog.js`)
;return{InviteDialog:e}},__vite__mapDeps([0,1,2]),import.meta.url)).InviteDialog)
,af=V(async()=>(await M(async()=>{let{Articles:e}=await import(`./assist-assist.js`)
;return{Articles:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).Articles)
,of=V(async()=>(await M(async()=>{let{AssistBar:e}=await import(`./assist-assist.js`)
;return{AssistBar:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).AssistBar)
,sf=V(async()=>(await M(async()=>{let{Summary:e}=await import(`./assist-assist.js`)
;return{Summary:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).Summary)
,cf=V(async()=>(await M(async()=>{let{Translation:e}=await import(`./assist-assist.js`)
;return{Translation:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).Translation)
,lf=V(async()=>(await M(async()=>{let{Tools:e}=await import(`./email-email.js`)
;return{Tools:e}},__vite__mapDeps([10,1,2,4,5,6,7,8,11,12]),import.meta.url)).Tools)
,uf=V(async()=>(await M(async()=>{let{NewMessage:e}=await import(`./email-email.js`)
;return{NewMessage:e}},__vite__mapDeps([10,1,2,4,5,6,7,8,11,12]),import.meta.url)).NewMessage)
,df=V(async()=>(await M(async()=>{let{ReplyRecipients:e}=await import(`./email-email.js`)
;return{ReplyRecipients:e}},__vite__mapDeps([10,1,2,4,5,6,7,8,11,12]),import.meta.url)).ReplyRecipients)
,ff=V(async()=>(await M(async()=>{let{KeyList:e}=await import(`./commands-KeyList.js`)
;return{KeyList:e}},__vite__mapDeps([13,1,2,14]),import.meta.url)).KeyList)
,pf=V(async()=>(await M(async()=>{let{Palette:e}=await import(`./commands-Palette.js`)
;return{Palette:e}},__vite__mapDeps([15,1,2,16,5,6,7,17,4,8,18,14]),import.meta.url)).Palette)
,mf=V(async()=>(await M(async()=>{let{ParkDialog:e}=await import(`./parking-ParkDialog.js`)
;return{ParkDialog:e}},__vite__mapDeps([19,1,2]),import.meta.url)).ParkDialog)
,hf=V(async()=>(await M(async()=>{let{AwayDialog:e}=await import(`./list-AwayDialog.js`)
;return{AwayDialog:e}},__vite__mapDeps([20,1,2]),import.meta.url)).AwayDialog)
,gf=V(async()=>(await M(async()=>{let{BulkBar:e}=await import(`./inbox-BulkActions.js`)
;return{BulkBar:e}},__vite__mapDeps([21,1,2,22]),import.meta.url)).BulkBar)
,_f=V(async()=>(await M(async()=>{let{Reply:e}=await import(`./followUps-Reply.js`)
;return{Reply:e}},__vite__mapDeps([23,1,2,4,5,6,7,8,11,12,24]),import.meta.url)).Reply)
,ep=V(async()=>(await M(async()=>{let{AfterClose:e}=await import(`./corrections-AfterClose.js`)
;return{AfterClose:e}},__vite__mapDeps([25,1,2,26]),import.meta.url)).AfterClose)
,tp=V(async()=>(await M(async()=>{let{MergeDialog:e}=await import(`./corrections-MergeDialog.js`)
;return{MergeDialog:e}},__vite__mapDeps([27,1,2,4,5,6,7,8,26]),import.meta.url)).MergeDialog)
,np=V(async()=>(await M(async()=>{let{Routing:e}=await import(`./routing-Routing.js`)
;return{Routing:e}},__vite__mapDeps([28,29,1,2,30]),import.meta.url)).Routing)
,rp=V(async()=>(await M(async()=>{let{Finder:e}=await import(`./search-search.js`)
;return{Finder:e}},__vite__mapDeps([31,1,2,4,5,6,7,8,16,17,18,32]),import.meta.url)).Finder)
,ip=V(async()=>(await M(async()=>{let{ItemSheet:e}=await import(`./search-search.js`)
;return{ItemSheet:e}},__vite__mapDeps([31,1,2,4,5,6,7,8,16,17,18,32]),import.meta.url)).ItemSheet)
,ap=V(async()=>(await M(async()=>{let{Matches:e}=await import(`./search-search.js`)
;return{Matches:e}},__vite__mapDeps([31,1,2,4,5,6,7,8,16,17,18,32]),import.meta.url)).Matches)
,op=V(async()=>(await M(async()=>{let{RecordDetails:e}=await import(`./search-search.js`)
;return{RecordDetails:e}},__vite__mapDeps([31,1,2,4,5,6,7,8,16,17,18,32]),import.meta.url)).RecordDetails)
,sp=V(async()=>(await M(async()=>{let{Directory:e}=await import(`./inbox-Directory.js`)
;return{Directory:e}},__vite__mapDeps([33,1,2,16,5,6,7,17,4,8,18,22]),import.meta.url)).Directory)
,cp=V(async()=>(await M(async()=>{let{Earlier:e}=await import(`./side-Earlier.js`)
;return{Earlier:e}},__vite__mapDeps([34,1,2]),import.meta.url)).Earlier)
,lp=V(async()=>(await M(async()=>{let{SavedViews:e}=await import(`./preferences-SavedViews.js`)
;return{SavedViews:e}},__vite__mapDeps([35,1,2,36]),import.meta.url)).SavedViews)
,up=V(async()=>(await M(async()=>{let{SaveView:e}=await import(`./preferences-SavedViews.js`)
;return{SaveView:e}},__vite__mapDeps([35,1,2,36]),import.meta.url)).SaveView)
,dp=V(async()=>(await M(async()=>{let{NotificationsDialog:e}=await import(`./preferences-Notifications.js`)
;return{NotificationsDialog:e}},__vite__mapDeps([37,1,2,36,38,39]),import.meta.url)).NotificationsDialog)
,fp=[`mine`,`team`,`open`,`snoozed`,`follow_up`,`all`]
,$=t(()=>[...fp,`contacts`].find(e=>e===a.value.view)??`mine`)
,pp=()=>matchMedia(`(max-width: 720px)`).matches
;function mp(e){let t=Object.keys(a.peek()).filter(e=>e!==`open`||pp())
;return{...Object.fromEntries(t.map(e=>[e,``])),view:e}}
var hp={waiting:`team`,parked:`snoozed`}
;function gp(){let[e,t=``,n]=location.hash.slice(1).split(`/`)
;e===`contacts`&&k(mp(e)),e===`inbox`&&k({...mp(hp[t]??t),...n&&{open:n}})
}
gp(),addEventListener(`hashchange`,gp);
var _p={mine:rn,team:ca,open:ce,snoozed:et,follow_up:fr,all:un}
,em=({queue:e})=>W.value||!!E.value?.queues.some(t=>t.pull&&t.queue===e)
,tm=e=>e.board.value?.waiting.filter(t=>em(t)&&!e.isActive(t.session))??[]
;function nm(e){let{queues:t=[],unattended:n=0,follow_ups:r=0}=e.board.value??{}
,{waiting:i,answered:a,filing:o}=e.order.value
,s=e.lists.assigned.value.filter(({status:e,unread:t,mentioned:n})=>e!==`parked`||t||n)
;return{mine:i.length+a.length+o.length+s.length,team:t.filter(em).reduce((e,t)=>e+t.waiting,n),follow_up:r}}
function rm({desk:e}){let t=nm(e)
,n=e.lists.unread.value.length>0||e.order.value.waiting.length>0
,r=W.value||!!e.board.value?.unattended||w()
;return d(`nav`,{class:`inbox-views`,"aria-label":Q(`views`),children:[fp.filter(e=>e!==`open`||r).map(e=>{let r=_p[e]
;return d(`a`,{...na(mp(e)),"aria-current":e===$.value?`true`:void 0,children:[d(r,{}),d(`span`,{class:`cut`,children:Q(`view.${e}`)}),!!t[e]&&d(`span`,{class:e===`mine`&&n?`count`:`number`,children:t[e]})]},e)}),m()&&d(lp,{})]})}
function im(e,t=``){let n=(e?.agents??[]).filter(({agent:e,disabled:n})=>e!==t&&!n)
,r=(e?.queues??[]).map(({queue:e})=>um(e,n))
;return n.sort((e,t)=>Number(om(e))-Number(om(t))),[...r.map(e=>({...e,status:`${e.hint} · ${e.status}`})),...n.map(cm)]}
var am=({state:e,load:t,capacity:n})=>e===`ready`?t<n:e!==`not_ready`&&e!==`signed_out`
,om=({state:e})=>e===`signed_out`
;function sm(e,{unit:t,here:n},r){let i=[...n.values()].filter(({audience:e})=>e===`all`).map(({agent:e})=>e)
,a=(e?.agents??[]).filter(({agent:e,units:n,disabled:a})=>!a&&n.includes(t)&&![r,...i].includes(e))
,o=(e?.queues??[]).filter(e=>e.unit===t)
;return[...a.filter(e=>!om(e)).map(cm),...o.map(({queue:e})=>um(e,a)),...a.filter(om).map(cm)]}
function cm(e){let{agent:t,nick:n,skills:r,queues:i}=e
;return{value:`agent ${t}`,label:_i(e),hint:[_(r),i.map(N).join(`, `)].filter(Boolean).join(` · `),target:{agent:t},status:en(e)||lm(e),disabled:om(e),warning:am(e)?``:J(`transfer.agentAway`,{name:v(n||t)})}}
function lm({state:e,load:t,capacity:n}){return e===`signed_out`?J(`invite.signedOut`):e!==`ready`&&e!==`not_ready`?``:`${J(e===`ready`?`own.ready`:`own.notReady`)} · ${J(`invite.load`,{load:t,capacity:n})}`}
function um(e,t){let n=O.value?de.value?.[e]:void 0
,r=n??t.some(t=>t.queues.includes(e)&&am(t))
,i=n??t.filter(({state:t,queues:n})=>t===`ready`&&n.includes(e)).length
;return{value:`queue ${e}`,label:N(e),hint:J(`transfer.queue`),target:{queue:e},status:J(`invite.available`,{count:i}),disabled:!1,warning:r?``:J(`transfer.queueAway`)}}
function dm(e){return e.code===`not_signed_in`?J(`invite.notSignedIn`):e.code===`at_capacity`?J(`invite.atCapacity`):hr(e)}
var fm=5
;async function pm(e,t,n){let r=[]
,i=``
;for(let t=0
;t<fm&&(t===0||i);t+=1){let t=await P(`GET /v1/threads/{thread}`,{path:{thread:e},query:{through:n,cursor:i}})
;r.push(...t.records),i=t.cursor??``
}let a=r.findIndex(e=>e.session===t)
;return(a<0?r:r.slice(0,a)).reverse()}
function mm({one:e,thread:t}){let{data:n}=si(()=>pm(t,e.session,e.through),e.session)
;return n.value?.length?d(`nav`,{class:`thread row`,"aria-label":J(`thread.title`),children:[d(`span`,{class:`small-text soft`,children:J(`thread.title`)}),n.value.map(t=>d(A,{bare:!0,small:!0,"aria-current":e.past.value?.session===t.session?`true`:void 0,onClick:()=>e.past.value=t,children:[ae(t.started),` `,_e(t.started)]},t.session))]}):null}
var hm={session:``,nick:``,status:`active`,at:``,service:``,queue:null,channel:null,agent:null,workbin:null,tags:[],overdue:!1,readable:!0,unread:!1,mentioned:!1,undelivered:!1}
,gm=({status:e})=>e===`active`||e===`wrap_up`
;function _m({mentioned:e,inbox:t,agent:n,unread:r},i){return!!(e||(t?t.unread&&(n??i)===i:r))}
var eh=({status:e,at:t,inbox:n})=>e===`waiting`?t:n?.waiting_since??null
,th=({at:e,inbox:t})=>t?.last_activity??e
;function nh({waiting:e,open:t}){let n=t.filter(({state:e,agent:t})=>e===`online`||t).map(e=>({...e,status:e.state===`online`?e.agent?`active`:`unassigned`:`wrap_up`}))
;return[...e.map(e=>({...e,status:`waiting`})),...n].map(e=>({...hm,...e,nick:e.nick??``,at:e.since,overdue:!!e.overdue}))}
function rh(e){let{session:t,service:n,queue:r,channel:i=null,tags:a=[],started:o}=e
,s=e.ended?e.state===`closed`?`closed`:`wrap_up`:e.parked?`parked`:`open`
,c=e.inbox?e.inbox.assignee:e.last_agent??e.agents.at(-1)??null
;return{...hm,session:t,service:n,queue:r,channel:i,tags:a,at:o,status:s,agent:c,nick:e.contact.name??``}}
var ih=[`state`,`queue`,`service`,`channel`,`agent`,`unit`,`tag`]
,ah=e=>Object.fromEntries(ih.flatMap(t=>e[t]?[[t,e[t]]]:[]))
,oh=e=>[...ih,`text`].some(t=>e[t])
;function sh(e,t){let{nick:n,subject:r,preview:i,queue:a,service:o,tags:s}=e
,l=e.agent??e.workbin?.match(/^agent:(.*)/)?.[1]
,u=t.state===`late`&&e.status===`waiting`&&nr(e.at).heat===`hot`
,d=t.state===`overdue`&&e.overdue
,f=u||d?t.state:e.status
,p={tag:s.find(e=>e===t.tag),state:f,queue:a,service:o,agent:l,channel:e.channel??`web`,unit:j(o)?.unit}
,m=[n,r,i?.text,a&&N(a),l&&c(l),...s.map(ci)]
,h=z(t.text??``).split(/\s+/)
;return ih.every(e=>!t[e]||t[e]===p[e])&&h.every(e=>z(m.join(` `)).includes(e))}
var ch=[`queued`,`live`,`mentions`,`waiting`,`bot`,`answered`,`snoozed`,`follow_up`]
;function lh(e,t){return t&&e.mentioned?`mentions`:e.status===`open`?eh(e)?`waiting`:e.inbox?.with_bot?`bot`:`answered`:e.status===`parked`?t&&e.unread?`waiting`:`snoozed`:e.status===`follow_up`?`follow_up`:e.status===`waiting`?`queued`:`live`}
function uh(e,t){let n=e=>Date.parse(eh(e)??e.inbox?.last_activity??``)||0
,r=[...new Map(e.map(e=>[e.session,e])).values()].sort((e,t)=>n(e)-n(t))
;return ch.map(e=>[e,r.filter(n=>lh(n,t)===e)]).filter(([,e])=>e.length>0)}
var dh=3e5
;function fh({desk:e,session:t,name:n,channel:r,class:i,badges:a,wait:o,time:s,children:c}){let l=e.chosen.value===t
;return d(`li`,{class:`listed`,children:[d(`a`,{class:`line ${i} ${l?`here`:``}`,"aria-current":l?`true`:void 0,"data-session":t,...na({open:t},()=>e.choose(t)),children:[d(fo,{channel:r??void 0}),d(`span`,{class:`name`,children:[d(`b`,{class:`cut`,dir:`auto`,children:n}),a]}),o?d(ph,{...o}):d(`span`,{class:`time`,children:s}),c]}),d(`label`,{class:`select`,children:d(`input`,{type:`checkbox`,"aria-label":Q(`select`,{name:n}),checked:e.bulk.selected.value.includes(t),onChange:({currentTarget:n})=>e.bulk.select([t],n.checked)})})]})}
function ph({since:e,due:t,isOverdue:n}){let r=Date.parse(e)
,i=n?1:(I.value-r)/(t?Date.parse(t)-r:dh)
,a=i>=1?`hot`:i>=2/3?`warm`:``
;return d(G,{children:[d(`span`,{class:`time wait ${a}`,children:ln(ri(e))}),d(`span`,{class:`tide ${a}`,style:{"--t":i.toFixed(2)}})]})}
var mh=({agent:e,workbin:t})=>e?sa(e):t?te(t):``
;function hh({session:e,readable:t,status:n,preview:r}){let i=F(null)
,a=t&&!r&&(n!==`follow_up`||W.value||w())
;return B(()=>{let t=a
;return go(e,()=>t).then(e=>{t&&(i.value=e),t&&e?.isSample&&(oo.value=!0)
}),()=>{t=!1
}},[e,a,n===`unassigned`,ha.value]),i.value}
function gh({desk:e,entry:t,found:r}){let{session:i,status:a,queue:o,channel:s,preview:c,overdue:l}=t
,u=hh(t)
,f=t.subject||u?.subject
,p=eh(t)
,m=_m(t,e.agent)
,h=e.chosen.value!==i&&e.store.get(`session.${i}.draft.all`)
,g=[o?N(o):ut(t.service),...t.tags.map(ci)]
,_=r?.result||t.inbox?.with_bot&&Q(`withBot`)||(r||a===`wrap_up`)&&Q(`status.${a}`)
;return d(fh,{desk:e,session:i,name:n(or(t.nick)||or(u?.nick)||r?.alias,i),channel:s,class:`${m?`unread`:``} ${r?`hit`:``}`,wait:p?{since:p,due:t.inbox?.reply_by,isOverdue:l}:null,time:d(`time`,{dateTime:th(t),children:r?.time??D(th(t))}),badges:d(G,{children:[t.mentioned?d(`span`,{class:`count mention`,children:Q(`mentioned`)}):m&&d(`span`,{class:`dot on`,children:d(`span`,{class:`unseen`,children:Q(`unread`)})}),t.undelivered&&d(`span`,{class:`overdue`,children:J(`followUp.undelivered`)}),l&&d(`span`,{class:`overdue`,children:J(`line.overdue`)})]}),children:[f&&d(`span`,{class:`last subject cut`,dir:`auto`,children:f}),r?.snippets||t.readable&&d(`span`,{class:`last opening cut`,dir:`auto`,children:[h?d(`b`,{class:`draft`,children:[J(`line.draft`),` `]}):c?.from_customer===!1&&d(fr,{size:`small`}),h||(c??u)?.text]}),d(`span`,{class:`details`,children:[d(io,{channel:s??void 0,bare:!0}),d(`span`,{class:`cut grow`,children:g.filter(Boolean).join(` · `)}),d(`span`,{class:`cut end`,children:[_,($.value!==`mine`||t.agent!==e.agent)&&mh(t)].filter(Boolean).join(` · `)})]})]})}
var _h=`finish`
,eg=`finish-menu`
;function tg({one:e}){return d(`span`,{class:`own complete`,children:[d(A,{small:!0,icon:h,"aria-label":J(`finish.go`),disabled:e.isPending(`conclude`),onClick:ng,children:d(`span`,{class:`word`,children:J(`finish.go`)})}),d(p,{id:eg,label:J(`finish.long`),icon:S,form:!0,children:d(rg,{one:e})})]})}
var ng=()=>document.querySelector(`#${_h}`)?.requestSubmit()
;function rg({one:e}){let{service:t,disposition:n,phase:i}=e.facts.value
,a=F(``)
,o=function(e){return(E.value?.services.find(t=>t.service===e)?.dispositions??[]).map(e=>({value:e,label:b(e)}))}(t)
,c=e.draft(`result`)
,l=e.draft(`finish`)
,u=e.isPending(`conclude`)
,p=t=>{let n=String(new FormData(t).get(`disposition`)??``).trim()
,r=s(o,n)
;if(t.closest(`[popover]`)?.togglePopover(!!n&&o.length>0&&!r),n&&o.length&&!r){let e=o.map(({label:e})=>v(e)).slice(0,8)
;a.value=J(`finish.unknown`,{name:v(n),names:e.join(`, `)});
return}let i=r?.value??n
,c=String(new FormData(t).get(`note`)??``).trim()
;e.complete({...i?{disposition:i}:{},...c?{note:c}:{}})
}
;return d(`form`,{id:_h,class:`conclude`,hidden:i===`done`,onSubmit:e=>{e.preventDefault(),i!==`done`&&p(e.currentTarget)
},children:[d(rt,{name:`disposition`,label:J(`finish.result`),choices:o,text:c.value,hint:n&&b(n),onText:e=>{c.value=e,a.value=``
},trouble:a.value}),d(f,{label:J(`finish.note`),name:`note`,lines:2,value:l.value,onInput:({currentTarget:e})=>l.value=e.value}),e.hasModel&&d(sf,{session:e.session,note:l,isAutomatic:i===`wrap-up`}),d(A,{type:`submit`,primary:!0,icon:h,disabled:u,children:[u?x(`talk.sending`):J(`finish.go`),` `,d(`kbd`,{children:Y(`finish`)})]}),j(t)?.inbox&&d(`div`,{class:`row`,children:[d(A,{bare:!0,small:!0,disabled:u,popovertarget:`finish-menu`,onClick:()=>e.complete({dismiss:!0}),children:J(`finish.noReply`)}),d(A,{bare:!0,small:!0,icon:r,disabled:u,popovertarget:`finish-menu`,onClick:()=>e.complete({spam:!0}),children:J(`finish.spam`)})]})]})}
function ig({desk:e,one:t}){let{phase:n,isClosed:r,audience:i,invitedAs:a,service:o,completing:s,inbox:c}=t.facts.value
;return n===`taking`?d(`p`,{class:`done`,children:J(`done.taking`,{name:v(t.name)})}):n===`wrap-up`&&i===`all`&&!a?d(`div`,{class:`done wrap-up`,children:[d(`p`,{children:J(`done.file`)}),d(rg,{one:t})]}):s?d(sg,{desk:e,one:t,text:Q(s.outcome===`spam`?`done.spam`:`done.closed`),children:d(A,{disabled:e.pulling.value.has(t.session),onClick:()=>void e.pull(t.session,c?.assignee),children:Q(`undo`)})},`completing`):r?d(G,{children:[m()&&d(ep,{desk:e,one:t}),d(ag,{desk:e,one:t})]}):o?d(og,{desk:e,one:t}):null}
function ag({desk:e,one:t}){let n={session:t.session}
,{disposition:r,phase:i,mergedInto:a}=t.facts.value
,{error:o,run:s}=_n()
,c=F(null)
,l=ne(()=>e.board.value?.follow_ups).value
,u=i===`reading`||$.value===`follow_up`
,{data:f,problem:p}=si(async()=>u?P(`GET /v1/follow-ups/{session}`,{path:n}):null,`${u}`,l)
;if(f.value)return d(_f,{desk:e,one:t,title:J(`followUp.${f.value.entry.reason}`),reach:p.value?void 0:f.value.reach,problem:p.value?.details,onClose:()=>e.choose(null)});if(a)return d(sg,{desk:e,one:t,text:Q(`done.merged`),children:!e.only&&d(A,{onClick:()=>e.choose(a),children:Q(`merge.open`)})});if(c.value)return d(_f,{desk:e,one:t,reach:c.value,isReopening:!0,onClose:()=>c.value=null});let m=async()=>c.value=await P(`GET /v1/records/{session}/reach`,{path:n})
;return d(sg,{desk:e,one:t,text:r?J(`done.as`,{result:v(b(r))}):J(`done.done`),children:[!e.only&&d(A,{onClick:()=>void s(m),children:Q(`reopen`)}),d(ta,{text:o.value})]})}
function og({desk:e,one:t}){let{session:n}=t
,{parked:r,assigned:i,queue:a,phase:o}=t.facts.value
,s=si(()=>P(`GET /v1/inbox/{session}`,{path:{session:n}}),n,`${r?.seq} ${i} ${a}`).data.value
,c=s&&[Q(`status.${s.status}`),mh(s)].filter(Boolean).join(` · `)
,l=!!r||s?.status===`parked`
,u=W.value&&!e.only&&(o===`reading`||$.value!==`mine`)
,f=T()&&(l||u||s?.status===`waiting`&&em(s))
,p=mn(`inbox`,`watch`,e.isServing)
;return d(sg,{desk:e,one:t,text:r?J(`done.parked`,{due:D(r.due)}):c??``,children:[u&&d(G,{children:[d(A,{bare:!0,title:J(`done.whyLong`),onClick:()=>t.dialog.value=`routing`,children:J(`done.why`)}),d(`a`,{class:`button`,...p,href:`${p.href}?monitor=${n}`,children:J(`done.coach`)})]}),f&&d(A,{primary:o===`reading`,disabled:e.pulling.value.has(n),onClick:()=>void e.pull(n,i),children:l?J(`workbin.resume`):Q(i?`takeOver`:`take`)})]})}
function sg({desk:e,one:t,text:n,children:r}){let i=nn(null)
,a=t.facts.value.phase===`done`
;return B(()=>{a&&document.activeElement===document.body&&i.current?.querySelector(`button`)?.focus()
},[]),d(`div`,{ref:i,class:`done row`,children:[d(`span`,{class:`grow`,children:n}),a&&d(cg,{desk:e,one:t,primary:!0}),a&&d(A,{onClick:()=>e.close(t.session),children:J(`done.close`)}),r]})}
function cg({desk:e,one:t,primary:r=!1}){let i=e.conversations.value.get(e.order.value.waiting[0]??``)
,a=e.lists.listed.value.filter(({session:e,status:n})=>e!==t.session&&n===`open`)
,o=a.find(({session:t})=>t===e.lists.near(1))??a[0]
,s=i??(o&&{session:o.session,name:n(o.nick,o.session)})
;return!s||e.only?null:d(A,{primary:r,small:!r,class:`next`,onClick:()=>e.choose(s.session),children:d(`span`,{class:`cut`,children:J(`done.next`,{name:v(s.name)})})})}
var lg=(e,t)=>{switch(e.type){case`queued`:case`offered`:case`away`:case`back`:case`stopped`:return null;case`identified`:return t.events.peek().find(({type:e})=>e===`identified`)?.seq===e.seq?null:nc(e,t);case`joined`:return e.party.role===`customer`?null:nc(e,t);case`concluded`:return e.agent===_r.value?.agent?null:nc(e,t);case`disposition`:return nc({...e,code:b(e.code)},t);default:return nc(e,t)}}
,ug=36e5
,dg=8
,fg=720*ug
;function pg(e){let t=new Date(e+2*ug-1).setMinutes(0,0,0)
,n=t=>{let n=new Date(e)
;return n.setDate(n.getDate()+t),n.setHours(dg,0,0,0)}
,r=(8-new Date(e).getDay())%7
;return[t,n(1),n(r>1?r:r+7)]}
var mg=e=>new Date(e-new Date(e).getTimezoneOffset()*6e4).toISOString().slice(0,16)
;function hg({one:e}){return d(p,{label:J(`park.go`),icon:et,worded:!0,children:[d(`p`,{class:`small-text soft`,children:J(`park.hint`)}),pg(I.value).map((t,n)=>d(A,{bare:!0,disabled:e.isPending(`park`),"aria-label":J(`park.until`,{due:D(t,I.value)}),onClick:()=>e.park({due:new Date(t).toISOString()}),children:D(t,I.value)},n)),d(A,{bare:!0,icon:le,onClick:()=>e.dialog.value=`park`,children:J(`park.options`)})]})}
var gg=e=>E.value?.agents.filter(({units:t,disabled:n})=>t.includes(e)&&!n)??[]
;function _g({agent:e,nick:t},n){let r=n.some(n=>n.agent!==e&&[n.agent,n.nick].map(z).includes(z(t)))
;return t&&!r?t:e}
var e_=e=>e.split(/(?:^|[\s(,;])@(?=\S)/).slice(1)
;function t_(e,t){let n=e_(e).map(z).flatMap(e=>{let n=t=>t!==``&&e.startsWith(z(t))&&!/^[-_.@]?[\p{L}\p{N}]/u.test(e.slice(z(t).length))
;return t.filter(({agent:e,nick:t})=>n(e)||n(t)).flatMap(e=>[e.agent,_g(e,t)].filter(n).map(({length:t})=>({agent:e.agent,length:t}))).sort((e,t)=>t.length-e.length)[0]?.agent??[]})
;return[...new Set(n)]}
var n_={mentions:20,words:5}
,r_=(e,t)=>e_(e).slice(0,n_.mentions).flatMap(e=>{let n=e.match(/[\p{L}\p{M}\p{N}]+/gu)?.slice(0,n_.words)??[]
,r=n.map((e,t)=>n.slice(0,t+1).join(` `))
;return r.filter((e,n)=>r.slice(0,n).every(t))})
,i_=e=>/(?:^|[\s(,;])@(\S*|\S+(?: [^\s@]*){1,4})$/.exec(e)?.[1]
;function a_(e,t){if(!e.includes(` `))return t;let n=z(e)
;return e.endsWith(` `)&&t.some(({agent:e,nick:t})=>e===n||z(t)===n)?[]:t.filter(({nick:t})=>` ${z(t)}`.includes(` ${n}${e.endsWith(` `)?` `:``}`))}
var o_=`agent `
,s_=`queue `
,c_=`step `
,l_=e=>(j(e)?.steps??[]).map(({step:e,title:t})=>({value:c_+e,label:t,group:J(`transfer.step`)}))
,u_=`transfer`
;function d_({one:e}){let t=F(``)
,n=F(``)
,r=e.draft(`transfer`)
,i=F(!0)
,a=F(!1)
,o=an(t.value,a.value)
,c=im(E.value,_r.value?.agent)
,l=e=>c.filter(({value:t})=>t.startsWith(e))
,u=[...l(s_),...l_(e.facts.value.service),...l(o_)]
,m=u.some(({value:e})=>e.startsWith(c_))
,h=a=>{let o=new FormData(a)
,c=String(o.get(`target`)??``).trim()
,l=s(u,c)??u.find(({value:e})=>e.slice(6).toLowerCase()===c.toLowerCase())
;if(u.length&&!l){let e=u.map(({label:e})=>v(e)).slice(0,8)
;n.value=J(`transfer.unknown`,{name:v(c),names:e.join(`, `)});
return}let d=function(e,t){return e.startsWith(c_)?{step:e.slice(5),return:t}:e.startsWith(o_)?{agent:e.slice(6)}:{queue:e.slice(6)}}(l?.value??`${o.get(`kind`)} ${c}`,i.value)
;e.forget(`transfer`),r.value.trim()&&e.model.thread.post({op:`note`,text:r.value.trim()}),e.model.thread.post({op:`transfer`,...d}),r.value=``,t.value=``,n.value=``,a.closest(`[popover]`)?.hidePopover()
}
;return d(p,{id:u_,label:J(`transfer.go`),icon:ea,worded:!0,form:!0,onToggle:e=>{a.value=e,e||([t.value,n.value]=[``,``])
},children:d(`form`,{class:`transfer`,onSubmit:e=>{e.preventDefault(),h(e.currentTarget)
},children:[!E.value&&d(f,{label:J(`transfer.kind`),name:`kind`,choices:[{value:`queue`,label:J(`transfer.queue`)},{value:`agent`,label:J(`transfer.colleague`)}]}),d(rt,{name:`target`,label:J(m?`transfer.toOrStep`:E.value?`transfer.to`:`transfer.name`),empty:o,choices:u,text:t.value,onText:e=>{t.value=e,n.value=``
},trouble:n.value}),d(`p`,{class:`availability`,role:`status`,children:s(c,t.value)?.warning}),s(u,t.value)?.value.startsWith(c_)&&d(`label`,{class:`row`,children:[d(`input`,{type:`checkbox`,checked:i.value,onChange:({currentTarget:e})=>i.value=e.checked}),J(`transfer.return`)]}),d(f,{label:J(`transfer.note`),name:`word`,lines:2,value:r.value,onInput:({currentTarget:e})=>r.value=e.value}),e.hasModel&&a.value&&d(sf,{session:e.session,note:r,isAutomatic:!0,isTemporary:!0}),d(A,{type:`submit`,primary:!0,children:J(`transfer.go`)})]})})}
var f_=30
;function p_({inbox:e,unit:t,service:n},r){let i=e?.assignee
,a=(e,t,n,r)=>({value:e,label:t,status:n,request:r})
,o=gg(t).filter(({agent:e})=>e!==r&&e!==i)
,s=E.value?.queues.filter(e=>e.unit===t)??[]
;return[...i===r?[]:[a(r,J(`assign.me`),``,{op:`pull`,...i&&{from:i}})],...o.map(e=>a(e.agent,_i(e),en(e)||(e.state===`signed_out`?J(`invite.signedOut`):``),{op:`transfer`,agent:e.agent})),...s.map(({queue:e})=>a(e,N(e),J(`assign.queue`),{op:`transfer`,queue:e})),...(j(n)?.steps??[]).map(({step:e,title:t})=>a(e,t,J(`transfer.step`),{op:`transfer`,step:e}))]}
function m_({one:e,me:t}){let n=F(``)
,r=F(!1)
,i=an(n.value,r.value,e.facts.value.unit)
,a=e.facts.value.inbox?.assignee
,o=p_(e.facts.value,t)
,s=u(o,n.value).slice(0,f_)
;return d(p,{id:u_,class:`assign`,label:J(`assign.title`),text:a?c(a):J(`assign.go`),icon:rn,worded:!0,onToggle:e=>{r.value=e,e||(n.value=``)
},children:[d(`input`,{class:`field`,"aria-label":J(`assign.find`),placeholder:J(`assign.find`),value:n.value,onInput:({currentTarget:e})=>n.value=e.value,onKeyDown:t=>{let[n]=u(o,t.currentTarget.value)
;t.key===`Enter`&&!t.isComposing&&n&&(t.preventDefault(),C(u_),e.request(n.request))
}}),s.map(({label:t,status:n,request:r})=>d(A,{bare:!0,onClick:()=>e.request(r),children:[d(`bdi`,{class:`cut`,children:t}),` `,d(`span`,{class:`soft small-text`,children:n})]},JSON.stringify(r))),s.length===0&&d(`p`,{class:`soft`,children:i})]})}
function h_({one:e,isServing:t}){return d(p,{label:J(`more.title`),icon:ui,children:[t&&d(A,{bare:!0,onClick:()=>e.model.thread.post({op:`close`}),children:J(`more.close`)}),d(A,{bare:!0,onClick:()=>e.leave(),children:J(t?`more.leave`:`more.leaveCoaching`)})]})}
function g_({desk:e}){let t=e.order.value.waiting.length
;return e.only?null:d(A,{bare:!0,small:!0,class:`back`,"aria-label":J(`sheet.back`,{count:t}),onClick:()=>e.choose(null,!1),children:[d(mi,{class:`back-arrow`}),t||``]})}
function __({desk:e,one:t,onPerson:n}){let{phase:i,invitedAs:a,inbox:o,isClosed:s,data:c}=t.facts.value
,u=X(t.facts.value)
,{value:f}=t.model.events
,p=H(()=>c[`customer.subject`]||co(f).text,[f])
,h=ao(t.model).value.isEmail&&!!c[`customer.subject`]
,g={name:``,identifiers:[],channel:ns(f),forward:{model:t.model,subject:c[`customer.subject`]??``}}
;return d(`header`,{children:[d(g_,{desk:e}),d(`div`,{class:`grow`,children:[d(`h2`,{class:`cut`,dir:`auto`,children:t.name}),!h&&d(`p`,{class:`topic cut`,dir:`auto`,title:p,children:p})]}),h&&d(`p`,{class:`topic subject`,dir:`auto`,title:p,children:p}),d(`div`,{class:`actions`,children:[u&&!o&&T()&&d(A,{bare:!0,small:!0,icon:l,iconLabel:J(`invite.go`),title:J(`invite.long`),onClick:()=>t.dialog.value=`invite`}),u&&so(E.value?.channels,g).length>0&&d(A,{bare:!0,small:!0,icon:fi,iconLabel:po(`email.forward`),onClick:()=>e.newMessage.value=g}),u&&o&&m()&&sr(g.channel)?.kind===`email`&&d(A,{bare:!0,small:!0,icon:gr,iconLabel:Q(`merge`),title:Q(`merge.title`),onClick:()=>t.dialog.value=`merge`}),u&&o&&d(m_,{one:t,me:e.agent}),!o&&(u||i===`reading`&&!s&&W.value)&&d(d_,{one:t}),t.canPark&&d(hg,{one:t}),u&&o&&d(A,{bare:!0,small:!0,icon:r,"aria-label":J(`finish.spam`),onClick:()=>t.complete({spam:!0}),children:Q(`spam`)}),u&&d(tg,{one:t}),i===`open`&&a&&d(A,{small:!0,onClick:()=>t.leave(),children:J(`colleague.leave.${a}`)}),i===`open`&&!a&&!o&&d(h_,{one:t,isServing:u})]}),d(A,{small:!0,class:`fold`,icon:ct,iconLabel:J(`person.title`),onClick:n})]})}
function e1({one:e,past:t}){return d(G,{children:[d(`p`,{class:`notice quiet`,children:[d(`span`,{class:`grow`,children:J(`past.title`,{service:ut(t.service),day:se(t.started)})}),d(A,{small:!0,onClick:()=>e.past.value=null,children:J(`past.back`)})]}),d(t1,{session:t.session,through:e.through},t.session)]})}
function t1({session:e,through:t}){let n=F(null)
,r=F(``)
;return B(()=>(tc(e,t).then(e=>n.value=e,e=>r.value=e instanceof sn?hr(e.details):String(e)),()=>n.peek()?.dispose()),[e]),n.value?d(uo,{model:n.value,describe:lg,through:t}):d(`p`,{class:`roll waits`,role:`status`,children:r.value||J(`past.loads`)})}
var n1=5
,r1=8e3
;function i1(e,t){let n=F(``)
,r=t.length>0?document.querySelector(`#write`):null
,i=r?.value===e.value?r.selectionStart:e.value.length
,a=n.value===e.value?void 0:i_(e.value.slice(0,i))
,o=a===void 0?[]:u(a_(a,t).map(e=>({...e,value:e.agent,label:e.nick||e.agent})),a).slice(0,n1)
,s=n=>{r&&n&&(r.setRangeText(`${_g(n,t)} `,i-(a?.length??0),i,`end`),e.value=r.value,c.moveTo(0))
}
,c=ue({id:`mentions`,count:o.length,picks:({key:e})=>e===`Enter`||e===`Tab`,onPick:e=>s(o[e]),onDismiss:()=>n.value=e.value})
;return{onKey:e=>o.length>0&&!e.isComposing&&!e.altKey&&c.onKey(e),suggestions:o.length>0&&d(`div`,{id:`mentions`,class:`menu choices`,role:`listbox`,"aria-label":J(`mention.title`),children:o.map((e,t)=>d(`div`,{...c.option(t),children:[d(`bdi`,{children:e.label}),` `,d(`span`,{class:`soft small-text`,children:e.agent})]},e.agent))}),list:c.activeId?{id:`mentions`,row:c.activeId}:void 0}}
function a1({one:{model:e},me:t}){let n=e instanceof ie?Object.entries(e.composing.value):[]
,r=new Set([...n.filter(([,e])=>I.value-e<r1).map(([e])=>e),...[...e.typists.value.keys()].flatMap(t=>e.party(t)?.agent??[])])
;r.delete(t);
let i=[...r].map(e=>v(c(e))).join(`, `)
;return d(`div`,{"aria-live":`polite`,children:i&&d(`p`,{class:`notice replying`,children:J(`sheet.replying`,{names:i,count:r.size})})})}
var o1=e=>JSON.parse(e)
;function s1({name:e}){return d(`p`,{class:`row grow`,children:[d(re,{}),d(`span`,{class:`cut`,dir:`auto`,children:e})]})}
function c1({file:e}){return e.value?d(`div`,{class:`row attached`,children:[d(s1,{name:o1(e.value)[1]}),d(A,{bare:!0,small:!0,iconLabel:J(`responses.noFile`),icon:q,onClick:()=>e.value=``})]}):null}
var l1={choices:5,letters:24}
;function u1(e,t){if(e)return JSON.parse(e);let n=t.split(`
`).map(e=>e.trim()).filter(Boolean)
;if(n.length)return{type:n.length<=l1.choices&&n.every(e=>e.length<=l1.letters)?`quick_replies`:`list`,items:n.map((e,t)=>({id:String(t+1),title:e}))}}
function d1(e,t){return!t||![`quick_replies`,`list`].includes(t.type)||ls(e,t)!==e?e:`${e}
${os(t.items.map(({title:e=``})=>e))}`}
function f1({shown:e,lines:t,isOpen:n}){let r=u1(e.value,t.value)
;return!r&&!n.value?null:d(`div`,{class:`beside`,children:[e.value&&r?d(as,{content:r}):d(`textarea`,{name:`choices`,class:`field`,dir:`auto`,rows:3,"aria-label":J(`choices.lines`),placeholder:J(`choices.lines`),value:t.value,ref:e=>{e&&!t.peek()&&e.focus()
},onInput:({currentTarget:e})=>{t.value=e.value
}}),d(A,{bare:!0,small:!0,iconLabel:J(`choices.drop`),icon:q,onClick:()=>{e.value=``,t.value=``,n.value=!1
}})]})}
var p1=/!\[([^\]\n]*)\]\(file:(\d+)\)/g
,m1=(e,t)=>e.replace(p1,(e,n,r)=>t(Number(r))?`![${n}](file:${t(Number(r))})`:``)
,h1=class{constructor(e,t,n=`all`){let r=n=>rr(e,`${t}.${n}`)
;this.scope=t,this.text=r(n),this.listed=r(`files.${n}`),this.file=r(`file`),this.content=r(`content`),this.chosen=r(`email`),this.attempt=r(`attempt`)
}
get files(){return hi(this.listed.value)}
get options(){return JSON.parse(this.chosen.value||`{}`)}
get parts(){return[this.text,this.listed,this.file,this.chosen].map(({value:e})=>e)}
keyOf(e=null){let[t=``,n]=this.attempt.value.split(`
`)
;return n===JSON.stringify([this.parts,e])?t:``}
header(e=null){let t=this.keyOf(e)||K()
;return this.attempt.value=`${t}
${JSON.stringify([this.parts,e])}`,{"Idempotency-Key":t}}
change(e){this.chosen.value=JSON.stringify({...this.options,...e})
}
addFiles(e,t){let n=e.map(e=>({...dn(e),...t?.(e)&&{isInline:!0}}))
;this.listed.value=gn([...this.files,...n])
}
get deleted(){let e=[...this.text.value.matchAll(p1)].map(([,,e])=>Number(e)-1)
;return this.files.flatMap(({isInline:t},n)=>t&&!e.includes(n)?n:[])}
dropDeleted(){for(let e
 of this.deleted.reverse())this.removeFile(e)
}
removeFile(e){this.listed.value=gn(this.files.filter((t,n)=>n!==e)),this.text.value=m1(this.text.value,t=>t===e+1?0:t>e?t-1:t),mr()
}
takeFiles(){let{files:e}=this
;return this.listed.value=``,e}
clear(){for(let e
 of[this.text,this.listed,this.file,this.chosen,this.attempt])e.value=``
}
restore([e=``,t=``,n=``,r=``]){let i=hi(t)
;this.text.value=[e,m1(this.text.value,e=>e+i.length)].filter(Boolean).join(`
`),this.listed.value=gn([...i,...this.files]),this.file.value||=n,this.chosen.value||=r
}
}
;function g1(e,t){let n=e.written(`all`)
,{parts:r}=n
;n.clear(),e.trouble.value=``,_1(e,{after:t-1,parts:r})
}
function _1(e,t){let n=e.draft(`sent`)
;n.value=JSON.stringify([...JSON.parse(n.value||`[]`),t]),e0(e)
}
function e0(e){let{model:t}=e
,n=e.draft(`attempt`).value&&!e.isSending.value&&e.written(`all`).keyOf()
,r=n&&t.events.value.find(({id:e})=>e===n)
;r&&g1(e,r.seq);
let i=e.draft(`sent`)
;if(!i.value)return;let{deliveries:a}=ao(t).value
,o=t.events.value.filter(({seq:n,by:r,by_staff:i})=>a.has(n)&&(i===e.agent||t.isMine(r)))
,s=JSON.parse(i.value).filter(({after:n,scope:r,parts:i})=>{let[s,...c]=o.filter(({seq:e})=>e>n)
,{status:l=`sending`,reason:u}=a.get(s?.seq??0)??{}
;if(l!==`skipped`||u!==`cancelled`)return[`sending`,`retrying`].includes(l)&&!e.facts.value.isClosed;(r?new h1(e.store,r):e.written(`all`)).restore(i),e.to.value=`all`,r&&(e.trouble.value=J(`write.forwardUndone`));
let d=s&&`envelope`in s?[]:c.slice(0,hi(i[1]??``).length+ +!!i[2])
;for(let{seq:e}
of d)a.get(e)?.status===`sending`&&t.thread.post({op:`retract`,seq:e});
return!1})
,c=i.value
;i.value=s.length?JSON.stringify(s):``,i.value!==c&&mr()
}
var t0=(e,t)=>e.facts.peek().inbox?{unless_answered:!0,after:t}:void 0
,n0=({facts:e})=>e.value.inbox?e.value.channel:``
;function r0({model:e,facts:t}){let n=e.outbox.value.flatMap(({frame:e,state:t})=>e.op===`data`&&t!==`refused`?e.set?.[`staff.email_cc`]??[]:[])
;return _o(n.at(-1)??t.value.data[`staff.email_cc`]).filter(mo)}
async function i0(e,t){let n=t.channel?.kind===`email`?await a0(e,t):null
,r=n??await o0(e,t)
;return r&&t.next&&!n&&e.finishAfterReply(t.next,t.after),r}
async function a0(e,t){if(e.draft(`all`).value=t.text,e.isSending.peek())return!1;e.isSending.value=!0;
try{return await(await M(async()=>{let{sendWholeReply:e}=await import(`./email-email.js`)
;return{sendWholeReply:e}},__vite__mapDeps([10,1,2,4,5,6,7,8,11,12]),import.meta.url)).sendWholeReply(e,t)}finally{e.isSending.value=!1
}}
async function o0(e,{text:t,channel:n,after:r}){let[i,a,o]=[e.draft(`quote`).value,e.written(`all`),t0(e,r)]
,s=a.files.length>0
,c={after:e.lastShown,parts:a.parts}
,l=u1(e.draft(`content`).value,e.draft(`choices`).value)
,u=n?.kind===`email`&&n.cc?{cc:r0(e)}:{}
,d={audience:`all`,...i&&{reply_to:Number(i)},...o,...u,...l&&{content:l}}
,f=d1(t,l).trimStart()&&e.model.send(d1(t,l),d)
;for(let t
 of[`all`,`began`,`quote`,`content`,`choices`])e.draft(t).value=``;
let p=(await Promise.all([s0(e,a,`all`,o),c0(e,f)])).every(Boolean)
;return p&&n?.kind===`email`&&_1(e,c),s&&mr(),p}
async function s0(e,t,n=`all`,r){n===`all`&&t.file.value&&(e.model.files?.addFromResponse(...o1(t.file.value),r),t.file.value=``);
let i=t.takeFiles()
,a=await Promise.all(i.map(oi))
,o=i.find((e,t)=>!a[t])
;return o&&(e.trouble.value=J(`write.lostFile`,{file:v(o.name)})),e.model.files?.add(a.filter(e=>!!e),n,r),await c0(e,``)&&!o}
function c0({model:e},t){let n=()=>e.thread.outbox.find(({frame:e})=>e.id===t)
,r=n()
;return new Promise(t=>{let i=L(()=>{e.outbox.value;
let[a,o]=[n(),e.files?.uploads.value??[]]
,s=!a&&!!r&&!r.tried||a?.state===`refused`||o.some(({error:e})=>e)
;!s&&(a||o.length>0)||(queueMicrotask(()=>i()),t(!s))
})
})}
var l0=36e5
,u0=U([])
,d0=(e,{kind:t,value:n})=>`${e.session} ${t} ${n}`
,f0=e=>JSON.parse(e.draft(`macro`).value||`[]`)
,p0=(e,t)=>e.draft(`macro`).value=t.length?JSON.stringify(t):``
,m0=(e,t)=>p0(e,f0(e).filter(n=>d0(e,n)!==d0(e,t)))
,h0=({kind:e})=>e===`snooze`||e===`complete`
,g0=({model:e})=>e.outbox.value.some(({frame:e,state:t})=>e.op===`send`&&t===`refused`)
,_0=e=>f0(e).filter(t=>!u0.value.includes(d0(e,t)))
;function ev(e,{kind:t,value:n},r,i){return t===`add`||t===`remove`?e.request({op:`tags`,[t]:[n]}):t===`complete`?e.complete({after:r,with_reply:i}):t===`snooze`?e.park({after:r,...n&&{due:new Date(tr.now()+Number(n)*l0-6e4).toISOString()}}):e.request({op:`transfer`,[t]:n}),c0(e,e.model.thread.outbox.at(-1)?.frame.id??``)}
async function tv(e,t){let n=t.next?[{kind:t.next===`park`?`snooze`:`complete`,value:``}]:[]
,r=[..._0(e).filter(e=>!(t.next&&h0(e))),...n]
,i=r.map(t=>d0(e,t))
,a=t.text.trim()!==``||e.written(`all`).files.length>0
;if(a||!g0(e)){u0.value=[...u0.value,...i],p0(e,r.map(e=>({...e,isTried:!0})));
try{if(a&&!await i0(e,{...t,next:null}))return;for(let n
 of r){if(!await ev(e,n,t.after,a))return;m0(e,n)
}}finally{u0.value=u0.value.filter(e=>!i.includes(e))
}}}
function nv({one:e}){let t=_0(e)
;if(t.length===0)return null;let n=t.some(({isTried:e})=>e)
;return d(`div`,{class:`tags macro`,role:n?`alert`:`status`,children:[d(`span`,{class:`small-text ${n?`failed`:`soft`}`,children:cc(n?g0(e)?`macro.held`:`macro.notDone`:`macro.also`)}),t.map(t=>{let n=lc(t)
,r=dc(t,e.facts.value.unit)||t.kind===`snooze`&&!e.canPark
;return d(`span`,{class:`chip ${r?`impossible`:``}`,children:[d(`span`,{class:`cut`,children:r?cc(`macro.impossible`,{step:n}):n}),d(`button`,{type:`button`,"aria-label":cc(`macro.drop`,{step:n}),onClick:()=>m0(e,t),children:d(q,{size:`small`})})]},n)})]},n)}
var rv=e=>e.match(/(?:^|\n)\/([^\n/]*)$/)?.[1]??null
,iv=(e,t)=>e.replace(/\/[^\n/]*$/,()=>t)
,av=class{constructor(e,t=``){this.found=U(null),this.at=U(0),this.typed=null,this.answer=Promise.resolve(),this.session=e,this.channel=t
}
look(e){e!==this.typed&&(this.typed=e,this.at.value=0,e===null?this.found.value=null:this.answer=this.ask(e))
}
async take(){return await this.answer,this.found.value?.[this.at.value]}
async ask(e){let{responses:t}=await P(`GET /v1/responses`,{query:{session:this.session,channel:this.channel,q:e}}).catch(()=>({responses:[]}))
;e===this.typed&&(this.found.value=t)
}
}
,ov=`responses`
;function sv(e,{text:t,shown:n,file:r,macro:i,isOn:a},o=``){let s=H(()=>new av(e,o),[e,o])
,c=a?rv(t.value):null
;B(()=>s.look(c),[s,c]);
let l=H(()=>{let e=!1
,a=!1
,o=async()=>{e=!0,s.look(rv(t.peek()));
let o=await s.take()
;o&&(t.value=iv(t.peek(),o.text),n.value=o.content?JSON.stringify(o.content):``,o.file&&(r.value=JSON.stringify([o.name,o.file])),i&&o.effects&&(i.value=JSON.stringify(uc(o.effects)))),o&&a&&setTimeout(()=>document.querySelector(`#write`)?.form?.requestSubmit()),e=!1,a=!1
}
;return(t,n)=>{n&&e?a=!0:o()
}},[s,t,n,r,a])
,u=s.found.value?.length??0
,d=ue({id:ov,count:u,at:s.at,picks:cs,onPick:l,followsPointer:!0})
;return{finder:s,list:d,onKey:e=>a&&rv(t.peek())!==null&&s.found.peek()?.length!==0&&d.onKey(e)}}
var cv=({effects:e})=>uc(e).map(lc).join(` · `)
;function lv({found:e,list:t,customer:n,channel:r,hasSteps:i}){let a=e[t.active]
;return d(`div`,{class:`responses`,children:[d(`div`,{id:ov,role:`listbox`,"aria-label":J(`responses.title`),class:`found`,children:[e.map((e,n)=>d(`div`,{class:`response`,...t.option(n),children:[d(`b`,{class:`cut`,dir:`auto`,children:e.shortcut??e.name}),d(`span`,{class:`cut soft`,dir:`auto`,children:e.text||i&&cv(e)})]},e.name)),!e.length&&d(`p`,{class:`soft`,children:J(`responses.none`)})]}),a&&d(uv,{one:i?a:{...a,effects:void 0},customer:n,channel:r})]})}
function uv({one:e,customer:t,channel:n}){let{text:r,content:i,file:a,effects:o}=e
,s=n?.capabilities&&ga(r,i,n.capabilities)
;return d(`div`,{class:`preview`,children:[r&&d(`p`,{class:`small-text soft`,children:J(`responses.seen`,{name:t})}),r&&!s&&d(`div`,{class:`message mine last`,children:d(`div`,{class:`what`,children:[d(gs,{text:i?ls(r,i):r,markdown:!n||n.kind===`email`}),i&&d(as,{content:i}),a&&d(s1,{name:a})]})}),n&&d(ro,{channel:n,text:r,content:i,hasFile:!!a}),o&&d(`p`,{class:`small-text`,children:`${cc(`macro.also`)} ${cv(e)}`}),d(`p`,{class:`small-text soft how`,children:[d(`kbd`,{children:`↑`}),` `,d(`kbd`,{children:`↓`}),` `,J(`commands.choose`),` `,d(`kbd`,{children:`Enter`}),` `,J(`responses.take`)]})]})}
function dv({desk:e,one:t,name:n,channel:r}){let{audience:i,inbox:a,unit:o,service:s,phase:l}=t.facts.value
,u=l!==`open`
,f=u||i!==`all`
,p=f?`staff`:t.to.value
,m=p===`staff`
,h=r?.kind===`email`&&!m
,g=h&&t.isSending.value
,_=v(n)
,y=F(!1)
,b=t.draft(p)
,[S,C,w]=[t.draft(`content`),t.draft(`choices`),t.draft(`file`)]
,{finder:ee,list:te,onKey:ne}=sv(t.session,{text:b,shown:S,file:w,macro:t.draft(`macro`),isOn:!m})
,ie=!m&&_0(t).length>0
,T=ee.found.value
,ae=t.draft(`quote`)
,oe=t.written(p)
,{files:se}=oe
,ce=pa(r)
,E=m?null:ce
,D=r?.templates.length&&!m?()=>t.dialog.value=`template`:void 0
,le=m?void 0:u1(S.value,C.value)
,ue=t.canPark&&!m&&!E
,de=!!a&&ue
,fe=m&&(a||j(s)?.inbox)
;aa(e=>fe?[``,...r_(b.value,e)]:[],o);
let pe=fe?gg(o).filter(({agent:t})=>t!==e.agent):[]
,me=i1(b,pe)
,he=t_(b.value,pe).map(c).join(`, `)
,ge=nn(null)
,O=e=>{ge.current=e,document.querySelector(`#write`)?.form?.requestSubmit(),ge.current=null
}
,_e=function(e){let t=e.draft(`began`)
,n=e.draft(`all`).value.trim()!==``||e.written(`all`).files.length>0
;return ti(()=>{t.value=n?t.value||String(e.lastShown):``
}),()=>Math.min(Number(t.value)||1/0,e.lastShown)}(t)
,et=H(_e,[t.dialog.value])
;ti(()=>{e.wantsToWrite&&document.getElementById(`write`)?.focus()
},[]);
let k=e=>{if(t.fresh.value=void 0,t.trouble.value=``,y.value=!1,!m)return void(ie?tv:i0)(t,{text:e,channel:r,after:_e(),next:ge.current});let n=t_(e,pe)
;e&&(a||u||n.length>0)?t.model.thread.post({op:`note`,text:e,mentions:n}):e&&t.model.send(e,{audience:p}),se.length&&s0(t,oe,p).then(mr)
}
;return ti(()=>{f&&(t.to.value=t.draft(`staff`).value?`staff`:`all`)
},[f,b.value]),d(`div`,{class:`writes`,children:[E&&d(rs,{obstacle:E,onTemplate:D}),t.hasModel&&!T&&!u&&d(of,{one:t,onSend:m||E?void 0:k}),T&&d(lv,{found:T,list:te,customer:_,channel:r,hasSteps:!0}),d(a1,{one:t,me:e.agent}),me.suggestions,d(ds,{id:`write`,class:m?`whispers`:``,draft:b,onKey:e=>{if(me.onKey(e)||ne(e)||h&&!e.altKey&&!e.ctrlKey&&!e.metaKey)return!0;if(cs(e)&&(E||e.target.form?.reportValidity()===!1))return e.preventDefault(),!0;let t=e.isComposing?void 0:ol(e)?.name
;return!(t===`sendAndPark`&&ue)&&!(t===`sendAndComplete`&&de)?!1:(e.preventDefault(),O(t===`sendAndPark`?`park`:`conclude`),!0)},list:te.activeId?{id:ov,row:te.activeId}:me.list,disabled:E===`optedOut`,hint:m?J(pe.length?`mention.hint`:`write.whisperHint`):h&&!pp()?po(`email.hint`):x(`write.hint`),hasFiles:se.length>oe.deleted.length||ie,readOnly:g,onSend:k,onTyping:n=>{m||e.socket.send({op:`typing`,session:t.session,on:n})
},before:d(G,{children:[d(`div`,{class:`row`,children:[d(`fieldset`,{class:`switch`,children:[d(`legend`,{class:`unseen`,children:J(`write.to`)}),!f&&d(fv,{one:t,to:`all`,label:J(`write.toCustomer`,{name:_})}),d(fv,{one:t,to:`staff`,label:J(`write.toColleagues`),isOnly:f})]}),d(`span`,{class:`grow`}),m&&d(`span`,{class:`small-text soft cut`,children:he?J(`mention.notifies`,{names:he}):J(`write.unseen`,{name:_})})]}),!m&&d(_a,{model:t.model,channel:r,data:t.facts.value.data,children:r?.cc&&d(df,{one:t})}),ae.value&&!m&&d(`div`,{class:`row quoting`,children:[d(es,{model:t.model,seq:Number(ae.value)}),d(A,{bare:!0,small:!0,icon:q,iconLabel:po(`quote.drop`),onClick:()=>ae.value=``})]})]}),after:d(G,{children:[!m&&d(f1,{shown:S,lines:C,isOpen:y}),!m&&d(c1,{file:w}),!m&&d(nv,{one:t}),h?d(lf,{draft:oe,channel:n0(t),model:t.model,isReply:!0,isSending:g,onRemove:()=>t.trouble.value=``}):d(ps,{files:se,onRemove:e=>oe.removeFile(e)}),d(ta,{text:t.trouble.value}),r&&!m&&!h&&!E&&d(G,{children:[d(ro,{channel:r,text:b.value,content:le,hasFile:w.value!==``||se.length>0}),d(fa,{channel:r,text:b.value,content:le})]}),d(`div`,{class:`row tools`,children:[!E&&!u&&!h&&d(oc,{model:t.model,onFiles:e=>{oe.addFiles(e),document.getElementById(`write`)?.focus()
},low:!0}),!m&&!h&&E!==`optedOut`&&d(G,{children:[d(A,{bare:!0,small:!0,icon:ai,iconLabel:J(`responses.open`),onClick:()=>{T||(b.value+=b.value?`
/`:`/`),document.getElementById(`write`)?.focus()
}}),d(A,{bare:!0,small:!0,iconLabel:J(`choices.open`),icon:pn,"aria-pressed":y.value,onClick:()=>y.value=!y.value})]}),D&&!E&&d(A,{bare:!0,small:!0,icon:re,iconLabel:po(`template.title`),onClick:D}),d(`span`,{class:`grow small-text soft cut key-hint`,children:!f&&!ue&&!E&&J(m?`write.back`:`write.how`,{key:Y(`whisper`)})}),ue&&d(A,{bare:!0,small:!0,class:`send-and-park`,title:Y(`sendAndPark`),onClick:()=>O(`park`),children:d(`span`,{class:`cut`,children:J(`park.send`)})}),de&&d(A,{bare:!0,small:!0,class:`send-and-park`,title:Y(`sendAndComplete`),onClick:()=>O(`conclude`),children:d(`span`,{class:`cut`,children:J(`finish.send`)})}),d(A,{type:`submit`,primary:!0,small:!0,class:`send`,disabled:E!==null,children:[m?J(`write.whisper`):x(g?`talk.sending`:`write.send`),` `,d(hn,{mirror:!0})]})]})]})}),r&&t.dialog.value===`template`&&d(to,{templates:r.templates,onSend:e=>t.model.thread.post({op:`send`,...e,...t0(t,et)}),onClose:()=>t.dialog.value=null})]})}
function fv({one:e,to:t,label:n,isOnly:r}){return d(`label`,{children:[d(`input`,{type:`radio`,name:`audience`,value:t,checked:r||e.to.value===t,onChange:()=>e.to.value=t}),t===`staff`&&d(li,{size:`small`}),d(`span`,{class:`cut`,children:n})]})}
var pv={transfer:`transfer.go`,conclude:`finish.go`,leave:`more.leave`,close:`more.close`,pull:`assign.me`,accept:`offer.accept`,consult:`invite.go`,end_consult:`colleague.remove`,park:`park.go`,tags:`tags.title`}
,mv=(e,{frame:t})=>t.op===`consult`||t.op===`transfer`?dm(e):hr(e)
;function hv(e){let t=pv[e.frame.op]
;return ho(e)??(t?J(t):e.frame.op)}
var gv=`conversation-tags`
;function _v({desk:e,one:t,onPerson:n}){let{model:r}=t
,{service:i,queue:o,phase:s,thread:c,audience:l,data:u,wasMentioned:f,isClosed:p}=t.facts.value
,m=ts(r)
;ty(t);
let h=s===`open`&&l===`all`
,g=e=>{t.to.value=`all`,t.draft(`quote`).value=String(e),document.getElementById(`write`)?.focus()
}
,{name:_}=t
,v=X(t.facts.value)
,y=v&&t.facts.value.inbox?.reply_due
,b=()=>t.dialog.value=null
,x=$.value===`all`&&!e.isActive(t.session)&&a.value.q
,S=[i&&ut(i),o&&N(o)].filter((e,t,n)=>e&&n.indexOf(e)===t)
;return d(`section`,{class:`sheet`,"aria-label":J(`sheet.title`,{name:_}),children:[d(__,{desk:e,one:t,onPerson:n}),d(`div`,{class:`about`,children:[d(io,{channel:t.facts.value.channel}),m?.kind===`email`&&d(`bdi`,{class:`address cut`,children:lo(m.address)}),u[`system.spam_suspected`]&&d(`b`,{class:`suspected`,title:po(`email.spamWhy`),children:po(`email.spam`)}),pe(u)&&d(`span`,{class:`left-message`,children:J(`sheet.leftMessage`)}),d(`span`,{class:`soft cut`,children:S.join(`, `)}),d(ny,{desk:e,one:t}),d(`span`,{class:`grow`}),y&&d(`span`,{class:`soft`,children:J(`sheet.replyDue`,{due:D(y)})})]}),x&&d(ap,{one:t,q:x}),c&&d(mm,{one:t,thread:c}),t.past.value?d(e1,{one:t,past:t.past.value}):d(uo,{model:r,describe:s===`reading`?nc:lg,canWrite:h||!!t.facts.value.completing,onQuote:h&&m?.capabilities?.quotes?g:void 0,Below:t.hasModel?cf:void 0,prefersText:!!x,unread:t.fresh.value,pinned:t.pinned.value,through:t.through,children:[d(fs,{model:r}),d(ic,{model:r,explain:mv,describeWrite:hv,onEdit:(e,n)=>t.writeAgain(e,n),actions:e=>d(iy,{one:t,entry:e})}),d(sc,{model:r,explain:hr})]}),d(ay,{desk:e,one:t}),s!==`open`&&d(ig,{desk:e,one:t}),(s===`open`||f&&!p)&&d(ey,{desk:e,one:t,channel:m}),s===`done`&&t.isHeld&&d(rg,{one:t}),v&&t.dialog.value===`invite`&&d(rf,{one:t,onClose:b}),v&&t.dialog.value===`park`&&d(mf,{one:t,onClose:b}),v&&m&&t.dialog.value===`merge`&&d(tp,{desk:e,one:t,address:m.address,onClose:b}),t.dialog.value===`routing`&&d(np,{session:t.session,name:_,onClose:b})]})}
function ey({desk:e,one:t,channel:n}){let r=(sr(t.facts.value.channel)?.kind??`email`)===`email`
;return n===void 0&&r?d(`p`,{class:`done`,children:Q(`loading`)}):d(dv,{desk:e,one:t,name:t.name,channel:n??null})}
function ty(e){let{last:t,customer:n,inbox:r,channel:i}=e.facts.value
,a=(r||i)&&t?.by===n?t.seq:0
;B(()=>{let t=requestAnimationFrame(()=>{let t=document.querySelector(`.sheet .log [data-seq="${a}"]`)
,n=t?.closest(`.roll`)
;!t||!n||e.pinned.peek()||t.clientHeight<n.clientHeight/2||t.getBoundingClientRect().top>=n.getBoundingClientRect().top||(n.dispatchEvent(new Event(`scroll`)),t.scrollIntoView(),n.dispatchEvent(new Event(`scroll`)))
})
;return()=>cancelAnimationFrame(t)},[a])
}
function ny({desk:e,one:t}){let{tags:n,unit:r,phase:i,isClosed:a,completing:o}=t.facts.value
,s=i===`open`||i===`wrap-up`||!!o
;return d(rc,{id:gv,label:J(`tags.title`),addLabel:J(`tags.add`),tags:n,available:ur(r),onChange:s?e=>t.request({op:`tags`,...e}):a&&m()?n=>R(`POST /v1/sessions/{session}/tags`,{path:{session:t.session},body:{id:K(),...n}}).then(()=>t.readLateEvents()).catch(t=>e.trouble.value=fn(t)):void 0})}
var ry=[410,413,422]
;function iy({one:e,entry:t}){let{state:n,tried:r,frame:i,refusal:a}=t
;return i.op===`send`?n===`refused`&&!ry.includes(a?.status??0)?d(A,{small:!0,onClick:()=>e.model.resend(t),children:J(a?.code===`already_answered`?`pending.anyway`:`pending.again`)}):n!==`sending`||r?null:d(A,{bare:!0,small:!0,onClick:()=>e.writeAgain(e.model.withdraw(t),t),children:J(`pending.back`)}):null}
function ay({desk:e,one:t}){let{closesAt:n,phase:r,here:i,customer:a,email:s,inbox:c,parked:l}=t.facts.value
,u=n?Math.max(0,(Date.parse(n)-I.value)/1e3):0
;return di.value?r===`open`?c&&l?d(`p`,{class:`notice quiet`,children:[d(`span`,{class:`grow`,children:J(`done.parked`,{due:D(l.due)})}),d(A,{bare:!0,small:!0,onClick:()=>void e.pull(t.session,c.assignee),children:J(`workbin.resume`)}),d(cg,{desk:e,one:t})]}):fl(t.facts.value)?d(`p`,{class:`notice quiet`,children:[d(`span`,{class:`grow`,children:[d(`b`,{children:[Q(`withBot`),`.`]}),` `,Q(`withBot.hint`)]}),d(A,{bare:!0,small:!0,onClick:()=>void e.pull(t.session,null),children:Q(`takeOver`)})]}):pl(t.facts.value)?d(`p`,{class:`notice overdue`,children:[d(o,{}),J(`sheet.overdue`,{name:v(t.name)})]}):n?d(`p`,{class:`notice`,children:J(`sheet.closes`,{time:ln(u)})}):i.get(a)?.away?d(`p`,{class:`notice quiet`,children:[d(s?fi:li,{}),J(s?`sheet.awayEmail`:`sheet.away`,{name:v(t.name),email:v(s?.address??``)})]}):null:null:d(`p`,{class:`notice`,role:`status`,children:[d(ir,{}),d(`span`,{children:[d(`b`,{children:J(`lost.since`,{time:cr(pi.value)})}),` `,J(`lost.writeOn`)]})]})}
function oy(e){let{value:t}=e.facts
,n=X(t)&&T()&&!t.inbox
,r=(t.phase===`open`||t.phase===`wrap-up`)&&ur(t.unit).length>0
,i=n?t.consults.filter(({agent:e})=>e):[]
;return[n&&{label:J(`invite.long`),icon:l,key:`invite`,run:()=>e.dialog.value=`invite`},e.canPark&&{label:J(`park.long`),icon:ca,key:`park`,run:()=>e.dialog.value=`park`},r&&{label:J(`tags.add`),icon:tn,key:`tag`,run:()=>C(`conversation-tags`)},...i.flatMap(t=>ef(e,t)).map(({label:e,run:t})=>({label:e,run:t,icon:rn}))].filter(e=>e!==!1).map(e=>({...e,group:`here`}))}
function sy(e){let t={name:``,identifiers:[]}
;return!T()||so(E.value?.channels,t).length===0?[]:[{group:`others`,label:po(`new.title`),icon:ce,run:()=>e.newMessage.value=t}]}
var cy=[`break`,`lunch`,`after call work`,`training`]
;function ly(e){let t={break:`reason.break`,lunch:`reason.lunch`,"after call work":`reason.after`,training:`reason.training`,no_answer:`reason.noAnswer`}
;return Object.hasOwn(t,e)?J(t[e]):e}
var uy=()=>E.value?.reasons.length?E.value.reasons:cy
;function dy({desk:e,onCommands:t}){let{value:n}=e.own
,{value:r}=e.wanted
,i=n?.state===`ready`
,a=e.socket.state.value===`connected`&&!r
,o=(r??n?.state)===`ready`?J(`own.ready`):J(`own.notReady`)
,s=!i&&n?.reason&&!r?`: ${ly(n.reason)}`:``
,c=w()?me(e.agent):void 0
,l=c?en(c):``
,u=!i&&l||`${o}${s}`
,f=F(!1)
,h=F(!1)
;return d(`header`,{children:[d(`span`,{class:`own`,children:[d(A,{id:`ready`,small:!0,"aria-pressed":i,title:J(i?`own.rest`:`own.go`),onClick:()=>{gd(),e.go(i?`not_ready`:`ready`)
},children:[d(`span`,{class:`dot ${i&&a?`on`:``}`}),d(`span`,{class:`cut`,children:a||!n?d(`b`,{children:u}):J(`own.unsure`,{state:u})})]}),d(p,{label:J(`own.menu`),icon:S,children:[d(A,{bare:!0,onClick:()=>void e.go(`ready`),children:J(`own.ready`)}),uy().map(t=>d(A,{bare:!0,onClick:()=>void e.go(`not_ready`,t),children:[J(`own.notReady`),`: `,ly(t)]},t)),c&&d(A,{bare:!0,onClick:()=>f.value=!0,children:l||J(`away.go`)}),m()&&d(A,{bare:!0,onClick:()=>h.value=!0,children:J(`own.notifications`)})]})]}),f.value&&d(hf,{agent:e.agent,onClose:()=>f.value=!1}),h.value&&d(dp,{onClose:()=>h.value=!1}),d(`span`,{class:`grow`}),sy(e).map(({label:e,run:t})=>d(A,{bare:!0,small:!0,icon:ft,iconLabel:J(`list.compose`),onClick:t},e)),d(A,{bare:!0,small:!0,class:`commands`,icon:un,onClick:t,children:[d(`span`,{class:`unseen`,children:J(`commands.title`)}),d(`kbd`,{children:Y(`commands`)})]})]})}
function fy({desk:e}){let{state:t,reason:n}=e.own.value??{}
;return t!==`not_ready`||n!==`no_answer`?null:d(`div`,{class:`no-answer`,role:`alert`,children:[d(`p`,{children:J(`own.noAnswer`)}),d(A,{small:!0,disabled:e.wanted.value!==null,onClick:()=>void e.go(`ready`),children:J(`own.go`)})]})}
var py=()=>document.getElementById(`write`)?.focus()
;function my(e,t){return[...hy(e,t),...gy(e,t),..._y(e),...sy(e),...function(e){let t=e.lists.assigned.value.filter(({status:e})=>e===`parked`)
,r=(t,r)=>({session:i,nick:a})=>({group:`others`,label:J(t,{name:n(a,i)}),icon:r,run:()=>void e.pull(i)})
;return[...t.map(r(`workbin.resumeWhom`,ca)),...tm(e).map(r(`pull.takeWhom`,et))]}(e)]}
function hy(e,t){let{value:n}=e.current
;if(!n)return[];let{phase:i,inbox:a}=n.facts.value
,o=X(n.facts.value)
;return[o&&{group:`here`,label:J(a?`assign.title`:`transfer.long`),icon:ea,key:`transfer`,run:()=>C(`transfer`)},o&&{group:`here`,label:J(`write.toColleagues`),icon:li,key:`whisper`,run:()=>function(e){let{value:t}=e.current
;t&&(t.to.value=t.to.value===`staff`?`all`:`staff`),py()
}(e)},(o||i===`wrap-up`)&&{group:`here`,label:J(`finish.long`),icon:h,key:`finish`,run:e2},...oy(n),o&&!!a&&{group:`here`,label:J(`finish.spam`),icon:r,run:()=>n.complete({spam:!0})},o&&!a&&{group:`here`,label:J(`more.close`),icon:q,run:()=>n.model.thread.post({op:`close`})},i===`open`&&!a&&{group:`here`,label:J(o?`more.leave`:`more.leaveCoaching`),icon:fe,run:()=>n.leave()},{group:`here`,label:J(`person.long`),icon:on,key:`person`,run:()=>t.showPerson()},i===`done`&&{group:`here`,label:J(`done.close`),icon:q,run:()=>e.close(n.session)}].filter(e=>e!==!1)}
function gy(e,t){let[r]=e.offers.value
,i=r?n(r.nick,r.session):``
;return[r!==void 0&&{group:`self`,label:J(`offer.acceptWhom`,{name:i}),icon:h,key:`accept`,run:()=>e.accept(r)},r!==void 0&&{group:`self`,label:J(`offer.declineWhom`,{name:i}),icon:q,key:`decline`,run:()=>e.decline(r)},{group:`self`,label:J(`own.toggle`),icon:et,key:`ready`,run:()=>function(e){e.go(e.own.value?.state===`ready`?`not_ready`:`ready`)
}(e)},...uy().map(t=>({group:`self`,label:`${J(`own.notReady`)}: ${ly(t)}`,icon:et,run:()=>void e.go(`not_ready`,t)})),...Object.keys(md).filter(e=>e!==hd.value).map(e=>({group:`self`,label:J(`sound.${e}`),icon:dr,run:()=>function(e){hd.value=e,pd.set(`loudness`,e),id(md[e])
}(e)})),{group:`self`,label:J(`keys.title`),icon:pn,key:`keys`,run:t.showKeys},{group:`self`,label:J(`own.signOut`),icon:hn,run:()=>void ni()}].filter(e=>e!==!1)}
function _y(e){let t=t=>()=>{let n=e.lists.near(t)
;n&&e.choose(n)
}
,r=e.held.value.map(t=>{let{last:n}=t.facts.value
,r=n?`, ${n.text.slice(0,60)}`:``
;return{group:`others`,label:`${t.name}${r}`,icon:ra,run:()=>e.choose(t.session)}})
;return[{group:`others`,label:J(`keys.next`),icon:S,key:`next`,run:t(1)},{group:`others`,label:J(`keys.previous`),icon:oa,key:`previous`,run:t(-1)},...r,...e.lists.assigned.value.map(({session:t,nick:r,subject:i})=>({group:`others`,label:[n(r,t),i].filter(Boolean).join(`, `),icon:ra,run:()=>e.choose(t)})),...fp.map(e=>({group:`others`,label:Q(`view.go`,{name:Q(`view.${e}`)}),icon:pn,run:()=>k(mp(e),{step:!0})}))]}
function e2(){let e=document.getElementById(_h)
;e?.contains(document.activeElement)?ng():e?.checkVisibility()?e.querySelector(`input`)?.focus():C(eg)
}
function t2({name:e,nth:t},n,r){let i={commands:r.showCommands,write:py,part:n2}
;if(i[e])return i[e](),!0;if(e===`nth`&&t){let e=n.lists.near(t,!0)
;return e&&n.choose(e),e!==void 0}let a=my(n,r).find(({key:t})=>t===e)
;return a?.run(),a!==void 0}
function n2(){let e=[document.querySelector(`.line.here`)?`.line.here`:`#ready`,`.roll`,`#write`,`.side button, .side input`].map(e=>document.querySelector(e)).filter(e=>e?.checkVisibility())
;e[(e.findIndex(e=>e?.closest(`aside, .roll, .composer`)?.contains(document.activeElement))+1)%e.length]?.focus()
}
function r2({desk:e}){return e.trouble.value?d(`p`,{class:`toast`,role:`alert`,children:[e.trouble.value,d(A,{bare:!0,small:!0,icon:q,iconLabel:J(`trouble.close`),onClick:()=>e.trouble.value=``})]}):null}
function i2({one:e}){let{nick:t,contact:n,data:r}=e.facts.value
,{name:i}=e
,a=Object.entries(n).filter(([e,n])=>e!==`name`||n!==t)
;return d(`section`,{class:`contact-section`,children:[d(`div`,{class:`row who`,children:[d(ia,{name:i,class:`big`}),d(`div`,{class:`grow`,children:[d(`h2`,{dir:`auto`,children:i}),d(a2,{facts:e.facts.value})]})]}),d(`dl`,{class:`facts`,children:[...a,...Object.entries(r)].map(([e,t])=>d(gc,{name:e,value:t},e))})]})}
function a2({facts:{identity:e,link:t}}){let n=e!==``||t?.verified
;return d(`p`,{class:`small-text soft row`,children:[n?d(tt,{size:`small`,class:`proved`}):d(on,{size:`small`}),d(`span`,{class:`cut`,children:e?J(`person.proved`,{identity:v(e)}):J(n?`person.verified`:`person.said`)})]})}
function o2({desk:e,one:t}){let{link:n,nick:r,unit:i,contact:a,data:o,phase:s,channel:l,invitedAs:u,isClosed:f,inbox:p}=t.facts.value
,{session:m}=t
,h=t.through!==``
,g=h||!W.value?m:``
,_=fc(n?.contact_id??m,g,`${n?.seq} ${p?.assignee} ${s===`reading`}`)
,v=n?.previous
,{value:y}=_.profile.data
,b=l!==``&&!y&&!!_.profile.problem.value
,{data:x}=si(async()=>b?no(m):null,`${m} ${b}`)
,S=x.value?.address
,C=S?[{kind:`channel`,scope:l,value:S,verified:!1}]:[]
,w={name:y?.attributes.name??r,identifiers:y?.identifiers??C,channel:l}
;return d(hc,{contact:_,conversation:{session:m,name:t.name,unit:i,attributes:a,revision:JSON.stringify([n?.seq,_.profile.data.value?.version,o])},status:d(a2,{facts:t.facts.value}),actions:d(ma,{recipient:w,onOpen:t=>e.newMessage.value=t}),rareActions:!u&&(s!==`reading`||W.value)&&d(eo,{session:m,name:t.name,isOnChannel:l!==``,revision:f}),readOnly:!h&&!W.value,selected:t.past.value?.session,onOpen:n=>{g?t.past.value=n:e.choose(n.session)
},children:[S&&d(gc,{name:`channel`,value:lo(S)}),Object.entries(o).map(([e,t])=>d(gc,{name:e,value:t},e)),v&&d(mc,{label:J(`person.previous`),children:[c(v.agent),`, `,ae(v.at)]})]})}
function s2({one:e}){let{here:t,me:r,consults:i}=e.facts.value
,a=[...t.values()].filter(({role:e})=>e!==`flow`)
;if(a.length===0)return null;let o=({role:t,nick:r})=>t===`customer`?n(r,e.session):r??``
;return d(`section`,{children:[d(`h2`,{children:J(`people.title`)}),d(`ul`,{class:`people`,children:[a.map(t=>d(`li`,{class:c2(t)?`unseen-by-customer`:``,children:[d(ia,{name:o(t),highlighted:t.party===r,...t.role===`bot`?{icon:lr}:{}}),d(`span`,{class:`grow cut`,dir:`auto`,children:t.party===r?J(`people.you`):o(t)}),d(`span`,{class:`small-text soft`,children:l2(t,e)}),X(e.facts.value)&&i.filter(({agent:e})=>e===t.agent).map(t=>d(tf,{one:e,consult:t},t.consult))]},t.party)),i.filter(({agent:e})=>!e).map(t=>d(nf,{one:e,consult:t},`invitation ${t.consult}`))]})]})}
var c2=({audience:e=`all`})=>e!==`all`
;function l2(e,t){if(e.away)return J(`people.away`);if(t.model.typists.value.has(e.party))return J(`people.writes`);let n=t.facts.value.consults.find(({agent:t})=>t===e.agent)
;return n?J(`people.${n.mode}`):e.audience===`supervisors`?J(`people.watches`):c2(e)?J(`people.coaches`):e.role===`customer`?ec(t.model):e.party===t.facts.value.me?J(`people.youAnswer`):J(e.role===`bot`?`people.bot`:`people.answers`)}
function u2({desk:e,one:t,isOpen:n,onClose:r}){let{phase:i,isClosed:a,service:o}=t.facts.value
;return d(`aside`,{tabIndex:0,class:`side ${n?`open`:``}`,"aria-label":J(`person.title`),children:[d(A,{bare:!0,small:!0,class:`fold`,icon:q,iconLabel:J(`person.close`),onClick:r}),T()&&i!==`taking`&&o?d(o2,{desk:e,one:t}):d(G,{children:[d(i2,{one:t}),!T()&&d(cp,{one:t},t.session)]}),i===`open`&&j(o)?.assist&&d(af,{one:t}),!a&&d(s2,{one:t}),(!e.isActive(t.session)||$.value===`all`)&&!e.only&&d(op,{one:t})]})}
var d2=()=>new URLSearchParams(location.hash.slice(1)).get(`session`)?.trim().toLowerCase()||null
,f2=U(d2())
;addEventListener(`hashchange`,()=>f2.value=d2());
function p2({desk:e,session:t}){B(()=>ar(()=>e.socket.lastReceivedAt),[e]);
let n=F(!1)
,{value:r}=e.current
,i=e.offers.value.find(e=>e.session===t)
;return d(`div`,{class:`staff desk embedded`,children:[d(`main`,{children:[r&&!i?d(`div`,{class:`panel`,"data-phase":r.facts.value.phase,"data-session":t,children:[d(_v,{desk:e,one:r,onPerson:()=>n.value=!n.value}),d(u2,{desk:e,one:r,isOpen:n.value,onClose:()=>n.value=!1})]}):d(`section`,{class:`sheet wide`,"aria-label":J(`empty.title`),children:d(`div`,{class:`empty`,children:i?d(`ul`,{"aria-label":J(`offer.title`),children:d(ll,{offer:i,rings:!0,onAccept:()=>e.accept(i),onDecline:()=>e.decline(i)})}):d(`p`,{role:`status`,children:J(`embedded.notYours`)})})}),d(r2,{desk:e})]}),e.newMessage.value&&d(uf,{desk:e,recipient:e.newMessage.value}),d(`footer`,{class:`status ${di.value?``:`lost`}`,children:[d(`h1`,{class:`unseen`,children:`Holdfast`}),d(`span`,{class:`grow`}),d(ht,{state:e.socket.state.value})]})]})}
var m2=5e3
,h2=6e4
,g2=[`pointermove`,`pointerdown`,`keydown`,`focus`]
,_2=Date.now()
;for(let e
 of g2)addEventListener(e,()=>_2=Date.now());
var e4=()=>!document.hidden&&Date.now()-_2<h2
;function t4(e,t){_2=Date.now();
let n=!1
,r=()=>{(n=!e4())||e()
}
,i=()=>{n&&r()
}
,a=setInterval(r,t)
;for(let e
 of g2)addEventListener(e,i);
return()=>{clearInterval(a);
for(let e
 of g2)removeEventListener(e,i)
}}
var n4=50
,r4=20
;async function i4(e,t,n){let r={entries:[],cursor:``,partial:!1}
;for(let i=0
,a=0
;i<t&&a<t*r4;a+=1){let t=await P(`GET /v1/inbox`,{query:{...e,cursor:r.cursor,limit:n4}}).catch(e=>{if(!(e instanceof sn&&e.details.field===`view`))throw e})
;if(!t||(r.entries.push(...t.entries),r.partial||=t.partial,r.cursor=t.cursor??``,!r.cursor))break;n.filter&&(n.notBefore+=m2),i+=n.filter?t.entries.filter(n.filter).length/n4:Math.sign(t.entries.length)
}return r}
var a4=class extends gi{constructor(e,n=1){let r=n
,i={notBefore:0}
;super(()=>(i.notBefore=Date.now(),Promise.all(e.map(e=>i4(e,r,i))))),this.entries=t(()=>this.data.value?.flatMap(({entries:e})=>e)??[]),this.scan=i,this.showMore=()=>{r+=1,this.load()
}
}
}
,o4=[`waiting`,`answered`,`filing`,`finished`]
;function s4({phase:e,since:t}){return e===`done`?`finished`:e===`wrap-up`?`filing`:t||e===`taking`?`waiting`:`answered`}
var c4={waiting:(e,t)=>l4(e.since??`~`,t.since??`~`),answered:(e,t)=>l4(t.last?.at??``,e.last?.at??``),filing:(e,t)=>l4(e.last?.at??``,t.last?.at??``),finished:(e,t)=>l4(t.doneAt,e.doneAt)}
,l4=(e,t)=>e<t?-1:+(e>t)
;function u4(e){let t=t=>e.filter(({facts:e})=>s4(e)===t).sort((e,n)=>c4[t](e.facts,n.facts)).map(({session:e})=>e)
;return{waiting:t(`waiting`),answered:t(`answered`),filing:t(`filing`),finished:t(`finished`)}}
function d4(e){let n
;return t(()=>{let t=e()
;return n=n&&o4.every(e=>String(t[e])===String(n?.[e]))&&n?n:t})}
function f4(e,t){let n=new Set(o4.flatMap(e=>t[e]))
,r=new Set(o4.flatMap(t=>e[t]))
,i=i=>[...e[i].filter(e=>n.has(e)),...t[i].filter(e=>!r.has(e))]
;return{waiting:i(`waiting`),answered:i(`answered`),filing:i(`filing`),finished:i(`finished`)}}
function p4({desk:e,one:t,brief:n}){let{last:r,since:i,phase:a,customer:o,invitedAs:s,channel:c}=t.facts.value
,{value:l}=t.unread
,{name:u}=t
,f=t.model.typists.value.has(o)
,p=r?.by===t.facts.value.customer
,m=H(()=>r?p?is(r):ss(r.text):``,[r,p])
,h=e.chosen.value===t.session||a===`done`?``:t.unsent
,g=h||(f?J(`line.writes`):a===`taking`?J(`line.taking`):m)
,_=d(`span`,{class:`last cut ${f?`writes`:``}`,dir:`auto`,children:[h&&d(`b`,{class:`draft`,children:[J(`line.draft`),` `]}),g]})
,v=pl(t.facts.value)
;return d(fh,{desk:e,session:t.session,name:u,channel:c,class:`${n?`brief`:``} ${l?`unread`:``}`,wait:i&&!n?{since:i,isOverdue:v}:null,time:r&&D(r.at),badges:d(G,{children:[l>0&&d(`span`,{class:`count`,children:[l,d(`span`,{class:`unseen`,children:[` `,J(`line.unread`,{count:l})]})]}),d(io,{channel:c,bare:!0}),v&&d(`span`,{class:`overdue`,children:J(`line.overdue`)}),s&&d(`span`,{class:`invited ${s}`,children:J(`invite.${s}`)}),n&&_]}),children:!n&&_})}
function m4({title:e,class:t,children:n}){return n.length===0?null:d(`section`,{class:t,"aria-label":e,children:[d(`h2`,{children:[d(`b`,{children:e}),` `,n.length]}),d(`ul`,{children:n})]})}
var h4=[`waiting`,`answered`,`filing`]
,g4=8e3
;function _4(e){let t=F(!1)
,n=nn(e.order.peek())
,r=nn(void 0)
,{value:i}=e.order
;n.current=t.value?f4(n.current,i):i;
let a=()=>{clearTimeout(r.current),t.value=!1
}
,o=()=>{clearTimeout(r.current),r.current=setTimeout(a,g4),t.value=!0
}
;B(()=>a,[]);
let s={onPointerMove:o,onPointerLeave:a,onFocusIn:o,onFocusOut:a}
;return{order:n.current,handlers:s}}
var e3=(e,t)=>t.flatMap(t=>e.conversations.value.get(t)??[])
;function t3({session:e,name:t,facts:n}){let{service:r,queue:i,channel:a,assigned:o,tags:s,overdue:c,phase:l}=n.value
,u=l===`done`?`closed`:l===`wrap-up`?`wrap_up`:`active`
;return{...hm,session:e,nick:t,service:r,queue:i,status:u,channel:a||null,agent:o||null,tags:[...s],overdue:!!c}}
function n3({desk:e,part:t,chats:n}){return d(m4,{class:t,title:J(`list.${t}`),children:n.map(n=>d(p4,{desk:e,one:n,brief:t!==`waiting`},n.session))})}
function r3({desk:e,calm:{order:t,handlers:n}}){let r=h4.flatMap(n=>e3(e,t[n])).map(t3)
;return ti(()=>{e.lists.liveRows.value=r
}),d(`div`,{class:`live-chats`,...n,children:h4.map(n=>d(n3,{desk:e,part:n,chats:e3(e,t[n])},n))})}
var i3=V(async()=>(await M(async()=>{let{default:e}=await import(`./review-Review.js`)
;return{default:e}},__vite__mapDeps([40,1,2,41]),import.meta.url)).default)
,a3=50
;function o3(e,{agent:t=``,queue:n=``}){return{mine:[{view:e,agent:t}],team:[{view:`waiting`,queue:n},{view:`unattended`,queue:n}],open:[{view:e,agent:t,queue:n}],snoozed:[{view:`parked`,agent:t}],follow_up:[{view:e}]}[e]}
function s3(e,t,n){let r=o3(t,a.value)
,i=H(()=>n?e.lists.mine:new a4(r),[JSON.stringify(r)])
,o=ne(()=>nm(e)[t]).value
,s=()=>n||e.bulk.selected.peek().length>0||Date.now()<i.scan.notBefore||void i.load()
,c=n?{}:ah(a.value)
;return B(()=>(i.scan.filter=oh(c)?e=>sh(e,c):void 0,i.load(),n?void 0:()=>i.cancel()),[i,n||e.lists.revision.value,JSON.stringify(c)]),B(()=>{let e=t===`follow_up`||!o||i.entries.peek().length===0
;i.data.peek()&&(e4()||e&&!document.hidden)&&s()
},[o]),B(()=>t4(s,m2),[i]),i}
function c3({desk:e,view:t,calm:{order:n,handlers:r}}){let{value:i}=a
,o=t===`mine`&&(i.agent??e.agent)===e.agent
,s=s3(e,t,o)
,c=function(e){let t=nn(void 0)
,{value:n}=e.lists.assigned
;return t.current=[...n,t.current].find(t=>t?.mentioned&&t.session===e.chosen.value),t.current?[t.current,...n]:n}(e)
,l=F(a3)
,u=e=>sh(e,i)
,f=t===`open`&&W.value?e.board.value:null
,p=f?nh(f).filter(u):[]
,m=f&&i.tag?nh(f).length:0
,h=[...p.slice(0,l.value),...o?c:s.entries.value]
,g=h4.flatMap(e=>n[e])
,_=uh(function(e,t){let n=nn(t)
,r=[...t]
;return n.current.forEach((t,n)=>{e.bulk.selected.value.includes(t.session)&&!e.isActive(t.session)&&!r.some(({session:e})=>e===t.session)&&r.splice(n,0,t)
}),n.current=r,r}(e,h).filter(e=>u(e)&&!g.includes(e.session)),o)
,v=_.flatMap(([,e])=>e)
,y=e3(e,o?n.finished:[]).filter(e=>u(t3(e))&&!v.some(({session:t})=>t===e.session))
,b=[...v,...y.map(t3)]
;ti(()=>{e.lists.viewRows.value=b
});
let x=(o||!!f)&&e3(e,g).some(e=>u(t3(e)))
,S=p.length>l.value||s.data.value?.some(({cursor:e})=>e)
,C=()=>{l.value+=a3,s.showMore()
}
;return d(`div`,{class:`scroll`,...r,children:[_.map(([t,n])=>d(m4,{class:`entries`,title:Q(`group.${t}`),children:n.map(t=>d(gh,{desk:e,entry:t},t.session))},t)),S&&d(A,{bare:!0,small:!0,class:`more`,onClick:C,children:Q(`more`)}),d(n3,{desk:e,part:`finished`,chats:y}),d(l3,{listing:s,view:t,isEmpty:b.length===0&&!S&&!x,omitted:f?f.more.waiting+f.more.open+m:0}),t===`follow_up`&&d(i3,{})]})}
function l3({listing:t,view:n,isEmpty:r,omitted:i}){let[o,s]=[t.data.value,t.problem.value]
;if(s)return d(ta,{text:e()?fn(s):``});let c=[r&&Q(o?oh(a.value)?`empty.filtered`:`empty.${n}`:`loading`),oh(a.value)&&o?.some(({cursor:e})=>e)&&Q(`checked`,{count:t.entries.value.length}),o?.some(({partial:e})=>e)&&Q(`partial`),i>0&&Q(`omitted`,{count:i})]
;return d(`p`,{class:`remarks`,"aria-live":`polite`,children:c.filter(Boolean).join(` `)})}
var u3=[`late`,`overdue`,`waiting`,`active`,`wrap_up`,`open`]
;function d3(){let{queues:e=[],services:t=[],channels:n=[],agents:r=[],units:i=[]}=E.value??{}
,a=$.value!==`mine`||W.value
;return{state:u3.map(e=>({value:e,label:Q(`status.${e}`,{time:ei(ii.value)})})),queue:e.map(({queue:e})=>({value:e,label:N(e)})),service:t.map(({service:e})=>({value:e,label:ut(e)})),channel:[{value:`web`,label:Q(`filter.web`)},...n.map(({channel:e})=>({value:e,label:oe(e)}))],agent:a?r.map(e=>({value:e.agent,label:_i(e)})):[],unit:i.map(({unit:e,title:t})=>({value:e,label:t||e})),tag:ur().map(e=>({value:e,label:ci(e)}))}}
function f3(){let[e,t]=[a.value,d3()]
,n=e.text??``
,r=()=>k({...mp(`all`),q:n.trim()},{step:!0})
;return d(G,{children:[d(`div`,{class:`find`,role:`search`,children:[d(un,{}),d(`input`,{type:`search`,dir:`auto`,"aria-label":Q(`search`),placeholder:Q(`search`),value:n,onInput:({currentTarget:e})=>k({text:e.value}),onKeyDown:e=>e.key===`Enter`&&!e.isComposing&&r()}),d(p,{label:Q(`filter`),icon:pr,class:`bare`,form:!0,lazy:!0,children:d(`form`,{children:ih.filter(e=>t[e].length>(e===`tag`?0:1)).map(n=>n===`agent`&&O.value?d(er,{label:Q(`filter.agent`),choices:t.agent,chosen:c(e[n]??``),onChange:e=>k({agent:e})},n):d(f,{label:Q(`filter.${n}`),emptyLabel:Q(`filter.any`),choices:t[n],value:e[n]??``,onChange:({currentTarget:e})=>k({[n]:e.value})},n))})})]}),d(`div`,{class:`chips`,children:[ih.filter(t=>e[t]).map(n=>{let r=t[n].find(({value:t})=>t===e[n])?.label??(n===`agent`?c:String)(e[n]??``)
;return d(`button`,{type:`button`,class:`chip`,"aria-label":Q(`filter.remove`,{label:r}),onClick:()=>k({[n]:``}),children:[r,d(q,{size:`small`})]},n)}),m()&&ih.some(t=>e[t])&&d(up,{}),n!==``&&d(A,{small:!0,icon:un,onClick:r,children:Q(`search.all`)})]})]})}
function p3({desk:e,onCommands:t}){let n=$.value===`contacts`?`mine`:$.value
;ti(()=>e.bulk.clear(),[n]);
let{value:r}=e.offers
,i=_4(e)
;return d(`aside`,{class:`lines`,"aria-label":J(`list.title`),children:[d(`h1`,{class:`unseen`,children:J(`list.title`)}),d(dy,{desk:e,onCommands:t}),d(`p`,{class:`unseen`,role:`alert`,children:r[0]&&cl(r[0],`notify.offer`)}),d(m3,{desk:e}),d(rm,{desk:e}),d(fy,{desk:e}),d(h3,{desk:e}),d(`ul`,{class:`offers`,"aria-label":J(`offer.title`),children:r.map((t,n)=>d(ll,{offer:t,rings:n===0,onAccept:()=>e.accept(t),onDecline:()=>e.decline(t)},t.reservation))}),d(r3,{desk:e,calm:i}),n===`all`?d(rp,{desk:e}):d(G,{children:[d(f3,{}),d(c3,{desk:e,view:n,calm:i},n)]}),d(gf,{desk:e})]})}
function m3({desk:e}){let t=[...e.held.value.filter(({facts:e})=>pl(e.value)).map(({name:e})=>J(`sheet.overdue`,{name:v(e)})),...e.lists.unread.value.map(({nick:e,session:t})=>J(`notify.reply`,{name:v(n(e,t))}))]
;return d(`p`,{class:`unseen`,"aria-live":`assertive`,children:t.join(` `)})}
function h3({desk:e}){let t=({model:e})=>e.outbox.value.some(({state:e,frame:t})=>e===`refused`&&t.kind!==`read`)||e.files?.uploads.value.some(({error:e})=>e)
,n=[...e.conversations.value.values()].filter(n=>!n.isHeld&&n!==e.current.value&&t(n))
;return d(`div`,{class:`rejected`,"aria-live":`assertive`,children:n.map(({session:t,name:n})=>d(A,{small:!0,icon:o,onClick:()=>e.choose(t),children:d(`span`,{class:`cut`,children:J(`list.rejected`,{name:v(n)})})},t))})}
var g3=2
,_3=({frame:e})=>e.op===`send`||e.op===`note`
;function e6({desk:e}){let{value:t}=e.own
,n=t?.load??t?.busy??0
,r=t?.work?.map(({work:e,weight:t})=>`${v(e)} (${t})`).join(`, `)
,i=[...e.conversations.value.values()].reduce((e,{model:t})=>e+t.outbox.value.filter(_3).length,0)
,a=[...e.board.value?.queues??[]].sort((e,t)=>t.waiting-e.waiting).slice(0,g3)
;return d(G,{children:[t&&d(`span`,{children:[d(`b`,{children:n}),` `,J(n===t.busy?`status.room`:`status.load`,{capacity:t.capacity??0})]}),r&&d(`span`,{class:`cut`,children:J(`status.external`,{names:r})}),a.map(({queue:e,waiting:t,longest_since:n})=>d(`span`,{children:[N(e),`:`,` `,t?J(`status.line`,{count:t,time:n?ln(ri(n)):``}):J(`status.nobody`)]},e)),!di.value&&d(G,{children:[i>0&&d(`span`,{children:J(`status.unsent`,{count:i})}),d(`button`,{type:`button`,class:`keys`,onClick:()=>e.socket.probe(),children:J(`status.try`)})]}),ed.value&&hd.value!==`off`&&d(`span`,{class:`mute`,children:J(`status.mute`)})]})}
function t6({desk:e}){let t=e.own.value?.state===`ready`
,n=e.lists.listed.value.length>0||Object.values(nm(e)).some(Boolean)
,r=e.board.value?.queues.reduce((e,{waiting:t})=>e+t,0)
,[i]=e.offers.value
;return i?d(`section`,{class:`sheet wide`,"aria-label":J(`empty.title`),children:d(`div`,{class:`empty`,children:[d(r6,{}),d(`h2`,{children:cl(i,`title.offer`)}),d(`p`,{children:J(`empty.offer`,{key:Y(`accept`)})})]})}):d(`section`,{class:`sheet wide`,"aria-label":J(`empty.title`),children:d(`div`,{class:`empty`,children:[d(r6,{}),d(`h2`,{children:r?J(`empty.queued`,{count:r}):J(n||r===void 0?`empty.some`:`empty.nobody`)}),d(`p`,{children:J(t?`empty.ready`:`empty.notReady`)}),!t&&e.own.value&&d(A,{primary:!0,onClick:()=>{gd(),e.go(`ready`)
},children:J(`own.go`)})]})})}
function n6({desk:e,session:t}){let{value:r}=e.visits.reading
,i=r?.problem.value
,a=e.lists.entryOf(t)
,o=a?.readable===!1
,s=i?.code===`session_erased`?`erased`:`gone`
,c=a?n(a.nick,t):Q(`conversation`)
;return d(`section`,{class:`sheet wide`,"aria-label":c,children:[d(`header`,{children:[d(g_,{desk:e}),d(`h2`,{class:`cut`,dir:`auto`,children:c})]}),d(`div`,{class:`empty`,children:[d(`p`,{role:`status`,children:Q(o?`unreadable`:i||!r?s:`loading`)}),o&&d(A,{primary:!0,disabled:e.pulling.value.has(t),onClick:()=>void e.pull(t),children:Q(`take`)})]})]})}
var r6=()=>d(`svg`,{class:`kelp`,viewBox:`0 0 320 190`,width:`320`,height:`190`,"aria-hidden":`true`,children:[d(`path`,{class:`sea`,d:`M20 20c20 0 20 5 40 5s20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5`}),d(`path`,{class:`leaf`,d:`M159 121Q154 110 142 105Q148 117 159 121zM161 109Q172 109 182 98Q168 99 161 109zM163 96Q158 85 145 79Q151 92 163 96zM165 82Q177 81 186 70Q172 72 165 82zM165 67Q159 57 146 53Q154 65 165 67zM164 51Q175 48 182 35Q169 40 164 51zM161 33Q163 22 155 11Q154 25 161 33zM135 127Q126 122 116 127Q126 132 135 127zM125 111Q133 105 134 93Q125 100 125 111zM118 93Q111 85 99 85Q107 94 118 93zM115 73Q126 72 131 61Q120 64 115 73zM117 53Q124 45 121 34Q114 43 117 53zM186 128Q188 119 180 110Q178 122 186 128zM194 114Q204 117 214 109Q202 107 194 114zM199 97Q196 87 185 82Q189 94 199 97zM201 79Q211 78 216 67Q205 70 201 79zM198 60Q202 51 195 42Q192 53 198 60z`}),d(`path`,{class:`rock`,d:`M108 186c-3-15 18-26 50-26 34 0 57 10 54 26z`}),d(`path`,{class:`stem`,d:`M160 150C150 118 176 86 160 30M160 150C128 128 108 92 118 50M160 150C196 130 206 96 198 58`}),d(`path`,{class:`stem`,d:`M160 150C156 160 136 156 126 172M160 150C160 162 148 162 145 178M160 150C164 160 184 156 194 172M160 150C160 162 172 162 175 178M160 150C161 162 159 168 160 180`})]})
,i6=5e3
,a6=U(!1)
,o6=t(()=>!O.value||a6.value||$.value===`open`||$.value===`all`)
,s6=!1
;function c6(e){s6=e.send({op:`follow`,what:`board`})
}
var l6=e=>o6.subscribe(()=>u6(e))
;function u6(e){s6||e.state.peek()!==`connected`||e.send({op:`follow`,what:`board`,parts:o6.peek()?[`queues`,`waiting`,`open`]:[`queues`]})
}
var d6
;async function f6(){let{services:e,revision:t}=E.peek()??{}
;if(!e?.some(i)||t&&t===d6)return;let n=await P(`GET /v1/workbins`,{query:O.peek()?{agents:`none`}:{}}).catch(()=>null)
;n&&([gt.value,d6]=[n.workbins,t])
}
async function p6({socket:e,lists:t,board:n}){s6=!1;
let r=O.peek()&&n.peek()!==null
;r&&(u6(e),await at(Math.random()*i6),e.state.peek()!==`connected`)||(await da(),r||u6(e),await f6(),t.refresh(r?[0]:void 0))
}
function m6(e,t){let n=new Set([...E.peek()?.queues??[],...e.peek()?.queues??[]].map(({queue:e})=>e))
;t.queues.some(({queue:e})=>!n.has(e))&&da(),e.value=t
}
var h6=({session:e},t)=>({path:{session:e},body:{id:K(),...t}})
,g6=async e=>(await R(`POST /v1/sessions/{session}/pull`,h6(e,e.agent?{from:e.agent}:{})),Q(`done.taken`))
;async function _6({session:e,status:t,agent:n,readable:r}){if(!r||t===`follow_up`)return;let i=await P(`GET /v1/inbox/{session}`,{path:{session:e}})
;if((i.status===`active`||i.inbox&&i.agent)&&i.agent!==n)throw new eb(Q(`failed.taken`,{name:v(c(i.agent??``))}));if(t===`parked`&&(i.status===`waiting`||i.status===`open`))throw new eb(Q(`failed.woken`))}
var eb=class extends Error{}
;async function tb(e,t,n){let r=n?{due:new Date(tr.now()+n).toISOString()}:null
,i=e.status===`parked`?await db(e):r
;if(!i)return!1;try{return await R(`POST /v1/sessions/{session}/park`,h6(e,{...i,workbin:`agent:${t}`})),!0}catch(e){if(e instanceof sn&&e.code===`not_async`)return!1;throw e}}
var nb=({target:e,label:t},n)=>async r=>{let i=v(t)
;return await _6(r),`agent`in e&&!r.inbox&&await tb(r,e.agent,n)?Q(`done.moved`,{name:i}):(await R(`POST /v1/sessions/{session}/transfer`,h6(r,e)),Q(`agent`in e?r.inbox?`done.assigned`:`done.offered`:`done.transferred`,{name:i}))}
,rb=e=>async t=>(await R(`POST /v1/sessions/{session}/tags`,h6(t,{add:[e]})),Q(`done.tagged`,{name:ci(e)}))
;async function ib(e,t){await _6(e);
let n=!!e.inbox&&m()
;return await R(`POST /v1/sessions/{session}/conclude`,h6(e,{...t,...n&&{undoable:n}})),n}
var ab=e=>async t=>t.status===`follow_up`?(await R(`POST /v1/follow-ups/{session}/dismiss`,{path:{session:t.session}}),Q(`done.dismissed`)):await ib(t,e?{disposition:e}:{})?{text:Q(`done.closed`)}:Q((await ub(t).catch(()=>null))?.state===`online`?`done.left`:`done.closed`)
,ob=async e=>e.status===`follow_up`?ab(``)(e):await ib(e,{spam:!0})?{text:Q(`done.spam`)}:Q(`done.spam`)
,sb=async e=>(await R(`POST /v1/sessions/{session}/pull`,h6(e,{})),Q(`done.undone`))
,cb=async({session:e})=>(await R(`POST /v1/records/{session}/reopen`,{path:{session:e},header:{"Idempotency-Key":K()},body:{}}),Q(`done.undone`))
,lb=e=>async({session:t})=>e(await P(`GET /v1/inbox/{session}`,{path:{session:t}}))
,ub=({session:e})=>P(`GET /v1/sessions/{session}`,{path:{session:e}})
;async function db(e){let{seq:t}=await ub(e)
,{parked:n}=await P(`GET /v1/records/{session}`,{path:{session:e.session}})
;return n&&Date.parse(n.due)>tr.now()?{after:t,due:n.due,on_due:n.on_due}:null}
function fb(e){let{code:t}=e
;return t===`not_assigned`||t===`not_in_session`?Q(`failed.notYours`):t===`session_closed`||t===`session_stopped`?Q(`failed.ended`):t===`no_target`?Q(`failed.target`):hr(e)}
var pb=class{constructor(){this.selected=U([]),this.results=U([]),this.total=U(0)
}
get isRunning(){return this.results.value.length<this.total.value}
clear(){this.selected.value=[],this.isRunning||(this.total.value=0)
}
select(e,t){let n=this.selected.value.filter(t=>!e.includes(t))
;this.selected.value=t?[...n,...e]:n
}
async run(e,t){this.results.value=[],this.total.value=e.length;
for(let n
 of e){let e=await t(n).then(e=>typeof e==`string`?{entry:n,isDone:!0,text:e}:{entry:n,isDone:!0,...e,remedy:`undo`},e=>({entry:n,isDone:!1,remedy:e instanceof sn&&e.code===`already_closed`?`reopen`:void 0,text:e instanceof eb?e.message:fn(e,fb)}))
;this.results.value=[...this.results.value,e],e.isDone&&this.select([n.session],!1)
}}
}
,mb=30
,hb=3e3
,gb=5
,_b=[`created`,`message`,`message_edited`,`message_deleted`,`attachment_pending`,`attachment_failed`,`delivery_recorded`,`delivery_status`,`resend_requested`,`queued`,`assigned`,`left`]
,e8=e=>e.type===`notice`?e.kind===`file`||e.kind===`url`:_b.includes(e.type)
,t8=class{constructor(e){this.since=U(null),this.isOutdated=!1,this.isReading=!1,this.read=e
}
async refresh(){if(this.isOutdated=!0,!this.isReading){this.isReading=!0;
for(let e=0
;this.isOutdated&&e<=gb;){await new Promise(t=>setTimeout(t,e?hb:mb)),this.isOutdated=!1;
try{this.since.value=await this.read(),e=0
}catch{this.isOutdated=!0,e+=1
}}this.isReading=!1
}}
}
,n8=async e=>(await P(`GET /v1/sessions/{session}`,{path:{session:e}})).waiting_since??null
,r8=[`inbox_changed`,`completing`,`completion_canceled`,`closed`,`parked`,`tags_changed`,`transferred`]
,i8=class{constructor(e,n,r){this.to=U(`all`),this.fresh=U(void 0),this.past=U(null),this.dialog=U(null),this.trouble=U(``),this.isSending=U(!1),this.pinned=U(0),this.reportedSeen=0,this.seen=U(0),this.next=dl,this.session=e,this.store=n.store,this.agent=n.agent,this.source=U(r);
let i=tr.now()
,a=()=>r!==`record`&&!this.next.inbox&&!this.next.isClosed
,o=()=>n.conversations?.peek().has(e)??!0
,s=new t8(async()=>a()&&o()?(n.waitingSince??n8)(e):null)
,c=t=>{r!==`record`&&Date.parse(t.at)>=i&&(r8.includes(t.type)&&n.lists?.refresh(),this.next.phase===`open`||this.next.phase===`wrap-up`)&&(this.source.value=`own`),lt(t)&&n.rechecks?.soon(e);
let o=t.type===`message_redacted`&&t.field?this.model.eventList:[t]
;this.next=o.reduce((e,t)=>_l(e,t,n.agent),this.next),a()&&e8(t)&&s.refresh()
}
;this.model=r===`record`?hs(e,{onEvent:c}):n.socket.open(e,{serverStarts:r===`assigned`,onEvent:c});
let l=t(()=>this.model.events.value.length?this.next:dl)
;this.facts=t(()=>r===`record`?{...l.value,phase:`reading`,isClosed:!0}:gl(hl(l.value,this.source.value===`visit`),s.since.value)),L(()=>{if(this.facts.value.phase===`done`)for(let e
 of[`finish`,`result`,`park`])this.draft(e).value=``
}),t(()=>!!this.facts.value.inbox&&this.facts.value.mention).subscribe(e=>{e&&!this.draft(`all`).peek()&&(this.to.value=`staff`)
});
for(let e
 of[this.model.events,this.isSending])e.subscribe(()=>e0(this));
this.unread=t(()=>this.news().length)
}
get name(){let{nick:e,contact:t}=this.facts.value
;return n(or(e)||t.name,this.session)}
get isHeld(){let{inbox:e,phase:t}=this.facts.value
;return!e&&t!==`reading`}
get through(){let{value:e}=this.facts
;return ml(e)&&(!e.inbox||e.inbox.assignee===this.agent)?this.session:``}
get hasPendingWrites(){return this.isSending.value||this.draft(`sent`).value?!0:this.model.outbox.value.some(({frame:e})=>e.kind!==`read`)||!!this.model.files?.uploads.value.length}
draft(e){return rr(this.store,`session.${this.session}.draft.${e}`)}
written(e){return new h1(this.store,`session.${this.session}.draft`,e)}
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
get hasModel(){return j(this.facts.value.service)?.assist_model===!0}
get canPark(){let{value:e}=this.facts
,t=j(e.service)
;return X(e)&&!!(e.inbox||t?.async||t?.leave_message&&e.data[`system.deferred`])}
park(e={}){this.request({op:`park`,after:this.lastShown,...e})
}
complete({after:e=this.lastShown,with_reply:t,...n}={}){let r=m()&&{undoable:!0,...t&&{with_reply:t}}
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
;return!(e?.unread&&e.assignee===this.agent&&!n||t)||r<=this.reportedSeen?!1:(await P(`POST /v1/sessions/{session}/seen`,{path:{session:this.session},body:{id:K(),after:r}}),this.reportedSeen=r,!0)}
open(){this.fresh.value=this.news().at(-1)
}
news(){let{customer:e,read:t,consults:n}=this.facts.value
,r=Math.max(t,this.seen.value)
,{value:i}=this.model.events
,a=[]
;for(let t=i.length-1
;t>=0;--t){let o=i[t]
;if(!o||o.seq<=r)break;let s=n.some(({consult:e})=>e<o.seq)&&o.audience===`staff`
;(o.type===`attachment_pending`||us(o)!==null&&!(`attachment`in o))&&(o.by===e||s&&!this.model.isMine(o.by))&&a.push(o.seq)
}return a}
}
,a8=[200,1500]
,o8=3e4
,s8=4
,c8=class{constructor(e){this.mine=new a4([{view:`mine`}],s8),this.assigned=t(()=>this.mine.entries.value.filter(e=>!this.desk.isActive(e.session)&&(e.mentioned||!gm(e)))),this.unread=t(()=>this.assigned.value.filter(e=>_m(e,this.desk.agent))),this.liveRows=U([]),this.viewRows=U([]),this.listed=t(()=>{let e=new Set(this.liveRows.value.map(({session:e})=>e))
;return[...this.liveRows.value,...this.viewRows.value.filter(({session:t})=>!e.has(t))]}),this.revision=U(0),this.refreshes=[],this.chosenRow=0,this.desk=e
}
start(){let e=t4(()=>void this.mine.load(),o8)
,t=this.desk.chosen.subscribe(e=>{let t=this.listed.peek().findIndex(({session:t})=>t===e)
;this.chosenRow=Math.max(0,t)
})
;return()=>{e(),t();
for(let e
 of this.refreshes)clearTimeout(e);
this.mine.cancel()
}}
refresh(e=a8){if(this.desk.only)return;for(let e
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
,l8=2e3
,u8=class{constructor(){this.all=U([]),this.told=new Set
}
add(e){this.told.add(e.reservation);
let t=this.all.value.find(({reservation:t})=>t===e.reservation)
,n=[...this.without(e.reservation),{...e,heard:t?.heard??tr.now()}]
;this.all.value=n.sort((e,t)=>Date.parse(e.deadline)-Date.parse(t.deadline)),setTimeout(()=>this.end(e.reservation),Date.parse(e.deadline)-tr.now()+l8)
}
end(e){this.all.value.some(t=>t.reservation===e)&&(this.all.value=this.without(e))
}
proveAgain(){this.told=new Set,setTimeout(()=>{this.all.value=this.all.value.filter(({reservation:e})=>this.told.has(e))
},l8)
}
without(e){return this.all.value.filter(t=>t.reservation!==e)}
}
,d8=300
;function f8(e){return L(()=>{let{value:t}=e.current
;if(!t||!fu.value||e.socket.state.value!==`connected`)return;t.model.events.value;
let n=setTimeout(async()=>{t.look(),await t.markSeen().catch(()=>!1)&&e.lists.refresh()
},d8)
;return()=>clearTimeout(n)})}
var p8=500
,m8=20
,h8=6e4
,g8=6e5
;async function _8(e){let t={session:e.session}
;try{for(let n=0
,r=0
;n<m8;n+=1){let{events:n,more:i,next:a}=await P(`GET /v1/sessions/{session}/events`,{path:t,query:{from:r,limit:p8,wait:0}})
;if(e instanceof ie&&e.showStored(n.filter(e=>`masked`in e)),!i)break;r=a
}return!1}catch(e){return ot(e)}}
var ex=class{constructor(e){this.allAt=Date.now(),this.desk=e
}
start(){return t4(()=>{this.allFinished(),st()
},g8)}
async now(e){let t=this.desk.conversations.peek().get(e)
;t&&t.source.peek()!==`record`&&!ml(t.facts.peek())&&await _8(t.model)&&y(e)
}
soon(e){setTimeout(()=>void this.now(e),ua)
}
allFinished(){if(!(Date.now()-this.allAt<h8)){this.allAt=Date.now();
for(let e
 of this.desk.order.peek().finished)this.now(e)
}}
}
,tx=6048e5
,nx=3e4
;function rx(e,t){setTimeout(()=>{let n=e.get(`seen`)??{}
,r=Date.now()
;for(let e
 of t())n[e]=r;
for(let t
 of e.keys(`session.`)){let i=t.split(`.`)[1]??``
;n[i]??=r,r-n[i]>tx&&e.remove(t)
}let i=new Set(e.keys(`session.`).map(e=>e.split(`.`)[1]))
;e.set(`seen`,Object.fromEntries(Object.entries(n).filter(([e])=>i.has(e)))),mr()
},nx)
}
var ix=3e3
,ax=class{constructor(e){this.reading=U(null),this.released=new Set,this.idle=new Set,this.desk=e
}
start(){let{desk:e}=this
;for(let t
 of e.store.keys(`session.`)){let[,n,r]=t.split(`.`)
;n&&r===`out`&&e.open(n,`visit`)
}let t=setInterval(()=>this.releaseIdle(),ix)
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
,n=await P(`GET /v1/inbox/{session}`,{path:{session:e}}).catch(t=>{if(t instanceof sn&&t.retryable)throw t;ot(t)&&y(e)
})
;t.chosen.peek()!==e||t.only&&!n?.inbox||(n&&n.status!==`closed`&&n.status!==`follow_up`?t.open(e,`visit`):this.showRecord(e,await _s(e)))
}
showRecord(e,t){let{model:n,source:r}=this.desk.open(e,`record`)
;if(r.peek()===`record`){n.thread.seq>0&&n instanceof ie&&n.showStored(t);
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
,ox=10
,sx=3e3
,cx=class{constructor(e,n=null){this.conversations=U(new Map),this.own=U(null),this.wanted=U(null),this.board=U(null),this.trouble=U(``),this.chosen=t(()=>this.only??a.value.open?.toLowerCase()??null),this.current=t(()=>$.value===`contacts`?null:this.conversations.value.get(this.chosen.value??``)??null),this.held=t(()=>[...this.conversations.value.values()].filter(({isHeld:e})=>e)),this.offered=new u8,this.offers=this.offered.all,this.lists=new c8(this),this.bulk=new pb,this.visits=new ax(this),this.newMessage=U(null),this.pulling=U(new Set),this.since=Date.now(),this.rechecks=new ex(this),this.ends=[],this.chosenFrom=!1,this.only=n,this.agent=e.agent,this.store=new la(`localStorage`,`holdfast.desk.${e.agent}.`),this.tab=new la(`sessionStorage`,`holdfast.desk.${e.agent}.`),this.socket=new ge(e,{store:this.store,onFrame:e=>this.receive(e),onConnect:()=>this.onConnect()}),this.order=d4(()=>u4(this.held.value.map(({session:e,facts:t})=>({session:e,facts:t.value}))));
for(let e
 of this.tab.get(`finished`)??[])this.open(e,`own`);
this.ends.push(L(()=>this.keepFinished(this.order.value.finished)),f8(this),g(e=>this.closeErased(e)),fu.subscribe(e=>void(e&&this.rechecks.allFinished())),L(()=>{fu.value&&_t(()=>this.current.value?.unread.value&&this.current.value.open())
}))
}
start(){this.ends.push(this.visits.start(),this.rechecks.start(),l6(this.socket)),this.socket.start(),this.only||this.ends.push(this.lists.start()),this.ends.push(this.chosen.subscribe(e=>void(e&&da()))),rx(this.store,()=>this.conversations.value.keys())
}
stop(){for(let e
 of this.ends)e();
this.socket.stop()
}
time(){return tr.now()}
get isSettled(){return Date.now()-this.since>sx}
get isServing(){let{value:e}=this.own
;return e?.state!==`not_ready`||e.busy>0||this.wanted.value===`ready`}
get wantsToWrite(){return this.chosenFrom!==!1&&(this.chosenFrom===mu||document.activeElement===document.body)}
choose(e,t=!0){this.chosenFrom=t&&!pp()&&mu;
let n=this.current.peek()
;he(()=>{let n={open:e??``,...t&&{item:``},...t&&$.peek()===`contacts`&&{view:``}}
;this.only||k(n,{step:t&&e!==this.chosen.peek()}),this.current.value?.open()
}),n&&n.session!==e&&this.closeIfParked(n),e&&t&&this.rechecks.now(e)
}
isActive(e){let t=this.conversations.value.get(e)
;return!!t?.isHeld&&ml(t.facts.value)}
async pull(e,t){if(this.pulling.value.has(e))return;this.pulling.value=new Set(this.pulling.value).add(e);
let n=this.chosen.peek()
;try{await R(`POST /v1/sessions/{session}/pull`,{path:{session:e},body:{id:K(),...t&&{from:t}}}),this.showAssigned(e,n)
}catch(e){this.trouble.value=fn(e)
}finally{this.pulling.value=new Set([...this.pulling.value].filter(t=>t!==e)),this.lists.refresh()
}}
showAssigned(e,t=this.chosen.peek()){this.open(e,`own`),t===this.chosen.peek()&&this.choose(e),this.lists.refresh()
}
chooseLiveChat(e=o4.flatMap(e=>this.order.value[e])[0]){e&&!this.chosen.value&&$.value===`mine`&&!pp()&&this.choose(e,!1)
}
accept({reservation:e,session:t}){this.offered.end(e);
let{model:n}=this.open(t,`assigned`)
;this.choose(t),n.thread.post({op:`accept`,reservation:e,id:`accept-${e}`})
}
decline({reservation:e,session:t}){this.socket.send({op:`decline`,session:t,reservation:e,id:`decline-${e}`})&&this.offered.end(e)
}
async go(e,t=``){let n={id:K(),state:e,...t?{reason:t}:{}}
;this.wanted.value=e;
try{await R(`POST /v1/agents/me/state`,{body:n})
}catch(e){e instanceof sn&&(this.trouble.value=hr(e.details))
}finally{this.wanted.value=null
}}
close(e,t=!1){let n=new Map(this.conversations.value)
;n.get(e)?.source.peek()===`record`&&n.get(e)?.model.dispose(),n.delete(e),he(()=>{this.conversations.value=n,this.chosen.value!==e||t||(this.choose(null,!1),this.chooseLiveChat())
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
let r=new i8(e,this,t)
;return this.conversations.value=new Map(this.conversations.value).set(e,r),t===`assigned`&&this.watchRefusal(r),r}
watchRefusal({session:e,model:t}){let n=L(()=>{let r=t.outbox.value.find(({frame:e,state:t})=>e.op===`accept`&&t===`refused`)
;(t.events.value.length!==0||r)&&queueMicrotask(()=>{n(),r&&(this.trouble.value=hr(r.refusal??{}),t.withdraw(r),t.events.value.length===0&&this.close(e))
})
})
}
onConnect(){this.since=Date.now(),this.offered.proveAgain(),p6(this);
let e=new Set(this.conversations.value.keys())
;setTimeout(()=>this.settle(e),sx)
}
settle(e){if(this.socket.state.value===`connected`){for(let{session:t,model:n}
of this.held.value)e.has(t)&&n.thread.seq===0&&n.thread.outbox.length===0&&this.close(t);
this.chooseLiveChat()
}}
receive(e){if((e.alert||e.agent&&e.agent.busy!==this.own.value?.busy)&&this.lists.refresh(),e.offer)this.offered.add(e.offer);
else if(e.offer_ended)this.offered.end(e.offer_ended.reservation);
else if(e.agent)this.own.value=e.agent;
else if(e.board)m6(this.board,e.board);
else if(e.refused?.field===`parts`)c6(this.socket);
else if(e.event&&e.session){if(this.visits.released.has(e.session)&&e.event.seq>1)return;let t=this.open(e.session,`assigned`)
;this.chooseLiveChat(e.session),t.model.receive(e)
}}
keepFinished(e){this.tab.set(`finished`,e.slice(0,ox));
for(let t
 of e.slice(ox))t!==this.chosen.peek()&&queueMicrotask(()=>this.close(t))
}
}
;function lx(){let e=_r.value?.agent
,{value:t}=f2
,n=H(()=>_r.value?new cx(_r.value,t):null,[e,t])
;return B(()=>{if(!n)return;n.start(),!t&&cn.get(`push`)&&M(async()=>{let{resumePush:e}=await import(`./preferences-push.js`)
;return{resumePush:e}},__vite__mapDeps([42,38,1,2]),import.meta.url).then(({resumePush:e})=>e());
let e=t?void 0:_d(n)
;return()=>{e?.(),n.stop()
}},[n]),n?t?d(p2,{desk:n,session:t},t):d(ux,{desk:n},e):d(ee,{})}
function ux({desk:e}){let t=F(null)
,n=F(!1)
,r=F(null)
,i=F(!1)
,{value:o}=e.current
,{value:s}=e.chosen
,c=$.value===`contacts`
,l=ne(()=>$.value===`all`&&!!a.value.item).value
,u=!s&&!l&&!c
,f=H(()=>({showCommands:()=>t.value=t.value?null:my(e,f),showKeys:()=>n.value=!0,showPerson:e=>i.value=e??!i.value}),[e])
,p=ne(()=>O.value&&!!e.board.value?.waiting.length).value
;mt(()=>{a6.value=t.value!==null
}),B(()=>{p&&t.peek()&&(t.value=my(e,f))
},[p]),B(()=>{let t=t=>{let n=t.target
,r=n.matches(`input, textarea, select`)
,a=t.defaultPrevented||t.isComposing?null:ol(t)
;if(!a||a.name===`keys`&&r)return;let o=document.querySelector(`dialog[open], :popover-open`)!==null
,s=a.name===`finish`&&n.closest(`form.conclude`)
;(!o||a.name===`commands`||s)&&(a.name===`write`&&(i.value=!1),t2(a,e,f)&&t.preventDefault())
}
;return window.addEventListener(`keydown`,t),()=>window.removeEventListener(`keydown`,t)},[e]);
let m=nn(null)
;return ti(()=>{i.value=!1,!s&&document.activeElement===document.body&&m.current?.focus(),m.current=document.querySelector(`.line[data-session="${CSS.escape(s??``)}"]`),m.current?.scrollIntoView({block:`nearest`})
},[s]),B(()=>{ha.peek()&&s&&(e.visits.load(),e.lists.refresh(),e.rechecks.now(s))
},[ha.value]),d(pt,{page:c?`contacts`:`inbox`,socket:e.socket,status:d(e6,{desk:e}),isServing:e.isServing,onKeys:f.showKeys,class:c||u?`desk`:`desk full-width`,children:[d(`main`,{class:u?`shows-list`:``,children:[d(p3,{desk:e,onCommands:f.showCommands}),l?d(ip,{}):c?d(sp,{opened:r}):o?d(`div`,{class:`panel`,"data-phase":o.facts.value.phase,"data-session":o.session,children:[d(_v,{desk:e,one:o,onPerson:()=>f.showPerson()}),d(u2,{desk:e,one:o,isOpen:i.value,onClose:()=>i.value=!1})]},o.session):s?d(n6,{desk:e,session:s}):d(t6,{desk:e}),d(r2,{desk:e})]}),t.value&&d(pf,{all:t.value,customer:o?.name??``,onContact:e=>{e.contact_id===o?.facts.value.link?.contact_id?f.showPerson(!0):r.value=e
},onClose:()=>t.value=null}),r.value&&d(pc,{summary:r.value,conversation:o&&e.isActive(o.session)?{session:o.session,name:o.name}:void 0,actions:d(ma,{recipient:{name:r.value.names[0]??``,identifiers:r.value.identifiers},onOpen:t=>{r.value=null,e.newMessage.value=t
}}),onOpen:({session:t})=>{r.value=null,e.choose(t)
},onClose:()=>r.value=null}),e.newMessage.value&&d(uf,{desk:e,recipient:e.newMessage.value}),n.value&&d(ff,{onClose:()=>n.value=!1})]})}
var dx=520
;function fx({height:e,scale:t}){let n=pp()&&e*t<dx
;document.body.classList.toggle(`short`,n),document.body.style.setProperty(`--visible-height`,n?`${e*t}px`:null),n&&t===1&&scrollTo(0,0)
}
function px(){let e=window.visualViewport
;if(e){fx(e);
for(let t
 of[`resize`,`scroll`])e.addEventListener(t,()=>fx(e))
}navigator.serviceWorker?.addEventListener(`message`,({data:e})=>k({...mp(`mine`),open:e.open},{step:!0}))
}
export{gh as A,$ as B,_1 as C,fg as D,o1 as E,dm as F,Y as G,el as H,sm as I,al as K,im as L,ah as M,rh as N,pg as O,oh as P,pp as R,p1 as S,c1 as T,_c as U,Q as V,rl as W,t0 as _,ab as a,s0 as b,cb as c,m2 as d,t4 as f,rv as g,sv as h,nb as i,ih as j,mg as k,g6 as l,ov as m,lx as n,ob as o,lv as p,J as q,rb as r,lb as s,px as t,sb as u,n0 as v,g1 as w,h1 as x,r0 as y,mp as z};