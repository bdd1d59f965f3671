const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./collaboration-InviteDialog.js`,`./shared.js`,`./shared.css`,`./assist-assist.js`,`./channels.js`,`./talk.js`,`./talk.css`,`./channels.css`,`./assist.css`,`./email-email.js`,`./Recipients.js`,`./Recipients.css`,`./commands-KeyList.js`,`./palette.css`,`./commands-Palette.js`,`./contacts.js`,`./labels.js`,`./contacts.css`,`./parking-ParkDialog.js`,`./list-AwayDialog.js`,`./inbox-BulkActions.js`,`./inbox.css`,`./followUps-Reply.js`,`./Reply.css`,`./corrections-AfterClose.js`,`./corrections.css`,`./corrections-MergeDialog.js`,`./routing-Routing.js`,`./Routing.js`,`./Routing.css`,`./search-search.js`,`./search.css`,`./inbox-Directory.js`,`./side-Earlier.js`,`./preferences-SavedViews.js`,`./i18n.js`,`./preferences-Notifications.js`,`./push.js`,`./Notifications.css`,`./review-Review.js`,`./Review.css`,`./preferences-push.js`]))=>i.map(i=>d[i])
;import{$ as e,$r as t,At as n,Bn as r,C as i,Cn as a,D as o,Dn as s,Dt as c,E as l,En as u,Et as d,F as f,Fn as p,Ft as m,G as h,Gn as g,Gr as _,H as v,Hn as y,Hr as b,Ht as x,I as S,In as C,J as ee,Jn as te,Jr as ne,Jt as re,K as ie,Ln as w,Lr as ae,M as oe,Mn as se,Mr as ce,Mt as T,N as E,Nn as D,Nr as O,Nt as le,O as ue,On as de,Ot as fe,P as pe,Pn as me,Qr as he,R as ge,Rn as _e,Rr as et,Rt as tt,S as k,Sn as nt,Sr as rt,T as it,Tn as at,Tr as ot,Tt as A,U as st,Un as j,Ur as M,V as ct,Vn as N,Vt as lt,W as ut,Wn as dt,Wr as ft,Wt as pt,X as mt,Xn as P,Xr as ht,Y as gt,Yn as _t,Yr as F,Zr as en,_ as tn,_n as nn,ai as rn,an,at as I,b as on,bn as sn,br as cn,cr as ln,ct as un,dn,dr as fn,dt as pn,ei as L,en as mn,et as hn,fn as gn,fr as _n,ft as er,g as tr,gr as nr,h as rr,hr as ir,in as ar,ir as R,it as or,jn as sr,jr as cr,jt as lr,k as z,kn as ur,kt as dr,li as B,ln as fr,lt as V,mn as pr,mr,mt as hr,ni as H,nn as gr,nr as _r,nt as ei,oi as ti,or as ni,ot as ri,p as ii,pn as ai,pr as oi,pt as si,qn as ci,qt as li,rn as ui,rt as di,ti as U,tn as fi,tr as W,tt as pi,ui as G,un as mi,ur as hi,ut as gi,v as _i,vn as ea,vt as ta,w as na,wn as ra,wr as K,wt as ia,x as aa,xn as oa,y as sa,yn as ca,yr as la,z as ua,zn as da,zt as q}from"./shared.js";import{A as fa,C as pa,F as ma,G as ha,I as ga,J as _a,O as eo,P as to,S as no,U as ro,W as io,b as ao,c as oo,d as so,f as co,g as lo,h as uo,i as fo,k as po,l as mo,n as ho,o as go,p as _o,q as es,s as ts,t as ns,u as rs}from"./channels.js";import{C as is,E as as,M as os,N as ss,O as cs,P as ls,S as us,_ as ds,b as fs,c as ps,g as ms,i as hs,j as gs,n as _s,o as ec,r as tc,s as nc,t as rc,v as ic,w as ac,x as oc,y as sc}from"./talk.js";import{d as cc,f as lc,i as uc,n as dc,r as fc}from"./contacts.js";var J=ft({"title.calm":`Holdfast Inbox`,"title.offer":`{name} is waiting`,"title.unread":`({count}) Holdfast Inbox`,"notify.reply":`New message: {name}`,"notify.offer":`{name} is waiting for you`,"own.ready":`Available`,"own.notReady":`Unavailable`,"own.unsure":`{state} (not confirmed)`,"own.go":`Set to Available`,"own.rest":`Set to Unavailable`,"own.toggle":`Toggle availability`,"own.menu":`Set status`,"away.go":`Away until…`,"away.title":`Absence`,"away.hint":`Your conversations stay yours. Until you return, the team sees at once those that need a reply.`,"away.day":`First day back`,"away.save":`Save`,"away.end":`I am back`,"own.notifications":`Notifications…`,"own.signOut":`Sign out`,"reason.break":`Break`,"reason.lunch":`Lunch`,"reason.after":`After-call work`,"reason.training":`Training`,"sound.off":`Sound: off`,"sound.low":`Sound: low`,"sound.full":`Sound: on`,"offer.title":`Offers`,"offer.left":`seconds left`,"offer.waits":`Wait time {time}.`,"offer.before":`Previously offered to {names}.`,"offer.afterwards":`The chat has ended and needs follow-up.`,"offer.accept":`Accept`,"offer.decline":`Decline`,"offer.acceptWhom":`Accept {name}`,"offer.declineWhom":`Decline {name}`,"list.title":`Conversations`,"list.waiting":`Live: needs reply`,"list.answered":`Live: replied`,"list.filing":`Wrap-up`,"list.finished":`Completed`,"line.writes":`Typing…`,"line.taking":`Connecting…`,"line.draft":`Draft:`,"line.unread":{one:`unread message`,other:`unread messages`},"sheet.title":`Conversation with {name}`,"sheet.back":{one:`Back to list, {count} waiting`,other:`Back to list, {count} waiting`},"sheet.closes":`This chat is inactive and will close in {time} unless a message is sent.`,"sheet.leftMessage":`Left a message`,"sheet.awayEmail":`{name} is away and will get your reply by email, at {email}.`,"sheet.away":`{name} is away and will see your messages on return.`,"lost.since":`Offline since {time}.`,"lost.writeOn":`You can keep typing. Messages are sent when the connection is restored.`,"pending.anyway":`Send anyway`,"pending.again":`Retry`,"pending.back":`Cancel sending`,"write.to":`Message type`,"write.toCustomer":`Reply to {name}`,"write.toColleagues":`Internal note`,"write.unseen":`Not visible to {name}`,"write.whisper":`Add note`,"write.forwardUndone":`Your draft is back under Forward by email in the original conversation.`,"write.lostFile":`The browser no longer has {file}. Attach it again.`,"write.whisperHint":`Write an internal note`,"write.how":`{key}: internal note`,"write.back":`{key}: reply to customer`,"responses.open":`Responses`,"responses.title":`Responses`,"responses.seen":`Preview for {name}`,"responses.noFile":`Remove attachment`,"responses.take":`insert`,"responses.none":`No matching responses. Press Enter to send the text as typed.`,"choices.open":`Add quick replies`,"choices.lines":`Quick replies, one per line`,"choices.drop":`Remove quick replies`,"transfer.go":`Transfer`,"transfer.long":`Transfer to a queue or agent`,"transfer.to":`Queue or agent`,"transfer.kind":`Transfer to`,"transfer.queue":`Queue`,"transfer.colleague":`Agent`,"transfer.name":`Name`,"transfer.agentAway":`{name} cannot accept now. The customer will wait, or get another agent.`,"transfer.queueAway":`Nobody in this queue can accept now. The customer will wait.`,"transfer.note":`Transfer note`,"transfer.unknown":`No queue or agent is named {name}. Choose one of: {names}.`,"more.title":`More`,"more.close":`End chat and start wrap-up`,"more.leave":`Return to queue`,"more.leaveCoaching":`Leave conversation`,"done.taking":`Connecting to {name}…`,"done.file":`The chat has ended. Choose an outcome and complete it.`,"done.done":`Completed.`,"done.as":`Completed: {result}.`,"done.next":`Next: {name}`,"done.close":`Dismiss`,"person.title":`Customer`,"person.long":`Show customer details and history`,"person.close":`Close`,"person.proved":`Verified: {identity}`,"person.said":`Unverified`,"earlier.title":`Previous conversations`,"earlier.all":`Show all {count}`,"past.title":`Previous conversation: {service}, {day}`,"past.back":`Back to current conversation`,"past.loads":`Loading conversation…`,"notes.later":`Cancel`,"people.title":`Participants`,"people.you":`You`,"people.away":`Away`,"people.writes":`Typing`,"people.watches":`Monitoring`,"people.coaches":`Coaching`,"people.bot":`Bot`,"people.youAnswer":`Agent`,"people.answers":`Agent`,"finish.long":`Complete with an outcome`,"finish.result":`Outcome`,"finish.note":`Closing note`,"finish.go":`Complete`,"finish.unknown":`No outcome is named {name}. Choose one of: {names}.`,"embedded.notYours":`This conversation appears here when it is offered or assigned to you.`,"empty.title":`No open conversations`,"empty.nobody":`No customers waiting`,"empty.queued":{one:`{count} live chat in the queue`,other:`{count} live chats in the queue`},"empty.offer":`Select Accept or press {key}.`,"empty.some":`No conversation selected`,"empty.ready":`You are available. A sound plays when a live chat is offered to you.`,"empty.notReady":`You are unavailable, so no live chats are offered to you.`,"status.room":`of {capacity} live chats`,"status.line":{one:`{count} in queue, waiting {time}`,other:`{count} in queue, longest wait {time}`},"status.nobody":`0 in queue`,"status.unsent":{one:`{count} unsent message`,other:`{count} unsent messages`},"status.try":`Reconnect now`,"status.mute":`Click anywhere to enable sound`,"trouble.close":`Close`,"commands.title":`Commands`,"commands.find":`Search commands and conversations`,"commands.here":`Conversation with {name}`,"commands.self":`You`,"commands.others":`Conversations`,"commands.none":`No matches`,"commands.choose":`select`,"commands.do":`run`,"keys.title":`Keyboard shortcuts`,"keys.accept":`Accept offer`,"keys.decline":`Decline offer`,"keys.next":`Next conversation`,"keys.previous":`Previous conversation`,"keys.nth":`Go to conversation 1 to 9`,"keys.part":`Move between panels`,"keys.write":`Focus the message box`,"keys.change":`{command}, {key}: change shortcut`,"keys.press":`Press keys`,"keys.how":`To change a shortcut, select it and press the new keys. Escape restores the default.`,"keys.taken":`{key} is already in use.`,"keys.bare":`{key} is needed for typing. Combine it with Ctrl or Alt.`,"keys.close":`Close`,"reason.noAnswer":`No answer`,"own.noAnswer":`You are now unavailable because of missed offers.`,"status.load":`of {capacity} capacity in use`,"status.external":`External work: {names}`,"person.verified":`Verified`,"person.previous":`Last agent`,"commands.findContacts":`Search commands, conversations and contacts`,"commands.contacts":`Contacts`,"why.title":`Why me:`,"why.preferred":`You are this customer's preferred agent.`,"why.only":`You are the only eligible agent.`,"why.first":`Best match of {count} eligible agents, idle for {idle}.`,"why.skills":`Skills: {skills}.`,"why.expanded":`Routing was expanded to tier {tier}.`,"offer.consult":`{name} asks for a consult`,"offer.conference":`{name} invites you to a conference`,"offer.colleague":`A colleague`,"pull.takeWhom":`Take {name}`,"invite.go":`Invite`,"invite.long":`Invite a colleague`,"invite.find":`Search by name, skill or queue`,"invite.whom":`Colleague or queue`,"invite.load":`load {load} of {capacity}`,"invite.available":`{count} available`,"invite.signedOut":`Signed out`,"invite.mode":`Type`,"invite.consult":`Consult`,"invite.consultHint":`Hidden from {name}. The colleague writes only internal notes.`,"invite.conference":`Conference`,"invite.conferenceHint":`The colleague joins visibly and can write to {name}.`,"invite.note":`Note for the colleague`,"invite.notSignedIn":`This colleague is not signed in.`,"invite.atCapacity":`This colleague does not have enough free capacity.`,"people.consult":`Consulting`,"people.conference":`In conference`,"people.invited.consult":`Asked to consult`,"people.invited.conference":`Invited to conference`,"colleague.conference":`Add to conference`,"colleague.conferenceWhom":`Add {name} to the conference`,"colleague.transfer":`Transfer`,"colleague.transferWhom":`Transfer to {name}`,"colleague.remove":`Remove`,"colleague.removeWhom":`Remove {name}`,"colleague.cancelWhom":`Cancel the invitation to {name}`,"colleague.leave.consult":`Leave consult`,"colleague.leave.conference":`Leave conference`,"transfer.step":`Flow step`,"transfer.toOrStep":`Queue, agent or flow step`,"transfer.return":`Offer the conversation to me afterwards`,"park.go":`Snooze`,"park.long":`Snooze this conversation`,"park.hint":`Until the customer writes, or until:`,"park.until":`Snooze until {due}`,"park.options":`More options`,"park.due":`Until`,"park.workbin":`Keep for`,"park.onDue":`If the customer has not written by then`,"park.route":`Open it again`,"park.close":`Complete it`,"park.note":`Note for the next agent`,"park.send":`Send and snooze`,"done.parked":`Snoozed until {due}.`,"followUp.unanswered":`Not answered`,"followUp.undelivered":`Not delivered`,"followUp.text":`Your reply`,"followUp.send":`Send reply`,"followUp.dismiss":`Dismiss`,"followUp.close":`Close`,"followUp.gone":`A colleague has already replied to this conversation or dismissed it.`,"followUp.channel":`Your reply starts a new conversation on the customer's channel.`,"followUp.email":`The customer gets your reply by email and in the chat window.`,"followUp.template":`The reply window has closed. You can only send an approved template.`,"followUp.no_email_address":`There is no email address to write to. The customer sees your reply only if they return to the chat.`,"followUp.no_public_url":`This service sends no email without a public URL. The customer sees your reply only if they return to the chat.`,"followUp.no_mail_server":`Email is not set up. The customer sees your reply only if they return to the chat.`,"followUp.email_bounced":`The email address was rejected. The customer sees your reply only if they return to the chat.`,"followUp.email_failed":`The last email could not be sent. If your reply fails too, the conversation is listed again.`,"followUp.session_open":`A later conversation with this customer is open. Reply there.`,"followUp.unconfigured":`The customer cannot be reached: the channel no longer exists, or the unit has no service.`,"followUp.opted_out":`The customer cannot be reached: they have opted out of messages on this channel.`,"followUp.blocked":`The customer cannot be reached while they are blocked.`,"followUp.reply_window_closed":`The customer cannot be reached: the reply window has closed, and the channel has no template.`,"workbin.resume":`Resume`,"workbin.resumeWhom":`Resume {name}`,"thread.title":`Earlier in this thread`,"tags.title":`Conversation tags`,"tags.add":`Add tag`,"line.overdue":`Overdue`,"sheet.overdue":`The reply to {name} is overdue.`,"list.compose":`Start a conversation`,"list.rejected":`Not saved: {name}`,"done.why":`Why?`,"done.whyLong":`Routing details`,"done.coach":`Monitor or coach`,"finish.spam":`Mark as spam`,"finish.noReply":`No reply needed`,"finish.send":`Send and complete`,"assign.go":`Assign`,"assign.title":`Assign this conversation`,"assign.me":`Assign to me`,"assign.find":`Find a colleague or team`,"assign.queue":`Team, unassigned`,"mention.title":`Colleagues`,"mention.hint":`Write an internal note. Type @ to notify a colleague.`,"mention.notifies":`Notifies {names}`,"sheet.replying":{one:`{names} is replying…`,other:`{names} are replying…`},"sheet.replyDue":`Reply by {due}`},{de:()=>M(()=>import(`./desk-de.js`),[],import.meta.url)})
,pc={commands:`Ctrl K`,keys:`?`,accept:`Alt A`,decline:`Alt N`,ready:`Alt R`,next:`Alt ↓`,previous:`Alt ↑`,nth:`Alt 1…9`,whisper:`Alt W`,transfer:`Alt T`,person:`Alt P`,finish:`Ctrl E`,part:`F6`,write:`Esc`,invite:`Alt I`,tag:`Alt G`,park:`Alt L`,sendAndPark:`Ctrl Enter`,sendAndComplete:`Ctrl Shift Enter`}
,mc=[`keys`,`nth`,`part`,`write`,`sendAndPark`,`sendAndComplete`]
,hc=new la(`localStorage`,`holdfast.desk.`)
,gc=U(hc.get(`keys`)??{})
,Y=e=>gc.value[e]??pc[e]
;function _c(e,t){let n=Object.keys(pc)
;if(t&&n.some(n=>n!==e&&Y(n)===t))return!1;let{[e]:r,...i}=gc.value
;return gc.value=t&&t!==pc[e]?{...i,[e]:t}:i,hc.set(`keys`,gc.value),!0}
var el={ArrowDown:`↓`,ArrowUp:`↑`,Escape:`Esc`," ":`Space`}
;function tl({key:e,code:t,altKey:n,ctrlKey:r,metaKey:i,shiftKey:a}){if(n&&r)return null;let o=/^[a-z0-9]$/i.test(e)?e:t.match(/^(?:Key|Digit)(.)$/)?.[1]??e
,s=el[e]??(n?o:e)
,c=[(r||i)&&`Ctrl`,n&&`Alt`,a&&s.length>1&&`Shift`].filter(Boolean)
;return[...c,s.length===1&&c.length?s.toLocaleUpperCase(`en`):s].join(` `)}
function nl(e){let t=tl(e)
;if(!t)return null;let n=t.match(/^Alt ([1-9])$/)?.[1]
;if(n)return{name:`nth`,nth:Number(n)};let r=Object.keys(pc).find(e=>Y(e)===t)
;return r?{name:r}:null}
function rl({tier:e,eligible:t,idle_s:n,levels:r}){if(e===0)return J(`why.preferred`);let i=g(r)
;return[t>1?J(`why.first`,{count:t,idle:un(n)}):J(`why.only`),i&&J(`why.skills`,{skills:i}),e>1&&J(`why.expanded`,{tier:e})].filter(Boolean).join(` `)}
function il({mode:e,from:t,nick:n,session:r},i){if(e)return J(`offer.${e}`,{name:t?_(s(t)):J(`offer.colleague`)});let a=E(n,r)
;return J(i,{name:i===`title.offer`?a:_(a)})}
function al({offer:e,rings:t,onAccept:n,onDecline:r}){let{nick:i,service:a,queue:o,since:c,afterwards:l,agents:d=[],deadline:f,heard:p,mode:m,reasons:h,channel:g}=e
,v=e.note||e.summary||e.first
,y=Date.parse(f)
,b=Math.max(0,Math.ceil((y-I.value)/1e3))
,x=E(i,e.session)
,S=[a&&dt(a),N(o)].filter((e,t,n)=>e&&n.indexOf(e)===t)
,C=d.map(s).join(`, `)
,ee=u(`span`,{class:`left`,children:[b,u(`span`,{class:`unseen`,children:[` `,J(`offer.left`)]})]})
,te=u(`div`,{class:`tide`,style:{"--t":(y-I.value)/Math.max(1,y-p)}})
;return t?u(`li`,{class:`offer rings ${m||h?`explained`:``}`,"data-reservation":e.reservation,children:[u(`div`,{class:`row`,children:[u(`div`,{class:`grow`,children:[u(`b`,{dir:`auto`,children:x}),u(`p`,{class:`row small-text soft`,children:[g?u(es,{channel:g}):u(ra,{size:`small`}),u(`span`,{class:`cut`,children:S.join(`, `)})]})]}),ee]}),m&&u(`b`,{children:il(e,`title.offer`)}),v&&u(`p`,{class:`first`,dir:`auto`,title:v,children:v}),l&&u(`p`,{class:`small-text`,children:J(`offer.afterwards`)}),!l&&!m&&(c||C)&&u(`p`,{class:`small-text soft`,children:[c&&J(`offer.waits`,{time:un(ri(c))}),` `,C&&J(`offer.before`,{names:_(C)})]}),h&&!m&&u(`p`,{class:`small-text soft why-me`,children:[u(`b`,{children:J(`why.title`)}),` `,rl(h)]}),u(`div`,{class:`row`,children:[u(A,{primary:!0,class:`grow`,onClick:n,children:[J(`offer.accept`),` `,u(`kbd`,{children:Y(`accept`)})]}),u(A,{onClick:r,children:J(`offer.decline`)})]}),te]}):u(`li`,{class:`offer brief`,"data-reservation":e.reservation,children:[u(`b`,{class:`cut grow`,dir:`auto`,title:[S.join(`, `),v].filter(Boolean).join(`
`),children:m?`${J(`invite.${m}`)}: ${x}`:x}),u(es,{channel:g,bare:!0}),ee,u(A,{small:!0,"aria-label":J(`offer.acceptWhom`,{name:x}),onClick:n,children:J(`offer.accept`)}),u(A,{bare:!0,small:!0,iconLabel:J(`offer.declineWhom`,{name:x}),icon:q,onClick:r}),te]})}
function ol(e,t,n){let r=e=>({consults:e,invitedAs:e.findLast(({agent:e})=>e===n)?.mode??null})
;switch(t.type){case`identified`:return{link:t};case`consult_requested`:return r([...e.consults,{consult:t.seq,mode:t.mode,target:t.target,agent:``}]);case`consult_offered`:case`consult_offer_ended`:return{};case`consult_accepted`:return r(e.consults.map(e=>e.consult===t.consult?{...e,agent:t.agent}:e));case`consult_ended`:return r(e.consults.filter(({consult:e})=>e!==t.consult));case`parked`:return{parked:t,overdue:null};case`unparked`:return{parked:null};case`inbox_changed`:return t.why===`routed`?{inbox:null}:{inbox:t,...t.state===`open`&&{parked:null},...!t.waiting_since&&{overdue:null}};case`seen`:return t.agent===n&&t.through>=e.mention?{mention:0}:{};case`completing`:return{completing:t};case`completion_canceled`:return{completing:null};case`linked`:return t.relation===`merged_into`?{mergedInto:t.linked_session}:{};case`tags_changed`:return t.of===`contact`?{}:{tags:[...new Set([...e.tags,...t.added])].filter(e=>!t.removed.includes(e))};case`follow_up_resolved`:return{};case`reply_deadline_missed`:return{overdue:t.kind}}}
var sl={link:null,consults:[],invitedAs:null,parked:null,inbox:null,completing:null,mergedInto:``,mention:0,wasMentioned:!1,tags:[],overdue:null,phase:`taking`,isClosed:!1,service:``,channel:``,queue:``,unit:``,thread:``,assigned:``,customer:0,nick:``,contact:{},data:{},email:null,identity:``,me:0,audience:`all`,here:new Map,since:null,last:null,read:0,disposition:``,closesAt:null,doneAt:``}
,X=({phase:e,audience:t,invitedAs:n})=>e===`open`&&t===`all`&&!n
,cl=({inbox:e,isClosed:t})=>e?.why===`with_bot`&&!t
,ll=e=>e.overdue!==null&&X(e)
,ul=({phase:e})=>e!==`done`&&e!==`reading`
;function dl(e,t){return e.inbox?{...e,phase:e.isClosed||e.completing?`done`:`open`,audience:`all`,invitedAs:null}:t&&(e.phase===`taking`||e.phase===`done`)?{...e,phase:`reading`}:e}
function fl(e,t){if(e.invitedAs===`consult`)return e;let n=e.inbox?e.inbox.waiting_since??null:t
;return{...e,since:e.isClosed||e.parked||!ul(e)?null:n}}
function pl(e,t,n){switch(t.type){case`created`:{let{service:e,channel:n=``,contact:r={},data:i={},identity:a=``,unit:o=``,thread:s=``}=t
;return{...sl,service:e,channel:n,unit:o,thread:s,contact:r,data:i,identity:a}}case`joined`:return tu(e,t.party,n);case`left`:return nu(e,t,n);case`away`:case`back`:return{...e,here:ou(e.here,t.party,{away:t.type===`away`})};case`message`:return ru(e,t);case`notice`:return au(e,t);case`attachment_pending`:return ru(e,{...t,type:`message`,text:t.name??``});case`message_edited`:return hl(e,t.of,t.text,t.seq);case`message_deleted`:return hl(e,t.of,``);case`message_redacted`:return t.field?e:gl(e,t);case`reaction`:return t.emoji?{...e,last:{seq:t.seq,text:t.emoji,at:t.at,by:t.by??0}}:e;case`data`:return{...e,data:su(e.data,t.set,t.removed)};case`delivery_target_added`:return t.kind===`email`?{...e,email:{target:t.target,address:t.address??``}}:e;case`delivery_target_removed`:return t.target===e.email?.target?{...e,email:null}:e;case`note`:return t.mentions?.includes(n)?{...e,mention:t.seq,wasMentioned:!0}:e;case`transferred`:return e.inbox&&`step`in t.to?ml({...e,inbox:null,parked:null},t.at):e;case`idle_alert`:return{...e,closesAt:t.closes_at};case`queued`:return{...e,queue:t.queue};case`assigned`:return _l(e,t,n);case`disposition`:return{...e,disposition:t.code};case`closed`:{let t=e.phase===`open`?`wrap-up`:e.phase
;return{...e,isClosed:!0,phase:t,since:null,closesAt:null,parked:null,overdue:null,completing:null}}case`concluded`:{let r=t.agent===e.assigned?{...e,assigned:``}:e
;return t.agent===n?ml(r,t.at):r}case`stopped`:return ml(e,t.at);case`identified`:case`consult_requested`:case`consult_offered`:case`consult_offer_ended`:case`consult_accepted`:case`consult_ended`:case`parked`:case`unparked`:case`inbox_changed`:case`seen`:case`completing`:case`completion_canceled`:case`linked`:case`tags_changed`:case`follow_up_resolved`:case`reply_deadline_missed`:return eu(e,t,n);default:return t.type,e}}
var ml=(e,t)=>e.phase===`done`?e:{...e,phase:`done`,since:null,closesAt:null,doneAt:t}
,hl=(e,t,n,r)=>e.last&&e.last.seq===t?{...e,last:{...e.last,text:n,...r&&{edit:r}}}:e
;function gl(e,{of:t,ranges:n}){let{last:r}=e
,i=r&&(r.edit??r.seq)===t
;return{...e,last:i?{...r,text:rt(r.text,n)}:r}}
function _l(e,t,n){let r={...e,assigned:t.agent}
;return t.agent===n?{...r,phase:e.isClosed?`wrap-up`:`open`}:r}
function eu(e,t,n){let r={...e,...ol(e,t,n)}
;return t.type===`parked`?{...r,closesAt:null}:!e.invitedAs&&r.invitedAs===`consult`?{...r,since:t.at}:e.invitedAs&&!r.invitedAs&&e.assigned!==n?ml(r,t.at):r}
function tu(e,t,n){let r=new Map(e.here).set(t.party,t)
;return t.role===`customer`?{...e,here:r,customer:t.party,nick:t.nick??``}:t.agent===n?{...e,here:r,phase:`open`,me:t.party,audience:t.audience??`all`}:{...e,here:r}}
function nu(e,{party:t,reason:n,at:r},i){let a=new Map(e.here)
;a.delete(t);
let o={...e,here:a}
;return e.audience!==`all`&&(e.invitedAs===`conference`||e.assigned===i)?o:t===e.me&&n!==`closed`&&e.phase===`open`?ml(o,r):o}
function ru(e,t){let n=iu(e,t)
;if(e.invitedAs!==`consult`||t.audience!==`staff`)return n;let{seq:r,by:i=0,text:a,at:o}=t
;return{...n,last:{seq:r,text:a,at:o,by:i},since:i===e.me?null:e.since??o}}
function iu(e,{seq:t,by:n=0,text:r,at:i,audience:a,external:o,new_text:s}){if(a!==void 0&&a!==`all`)return e;let c=e.here.get(n)
,l={...e,closesAt:null,last:{seq:t,text:r,at:i,by:n,...s&&{new_text:s}}}
;return n===e.customer&&n?l:o||c?.role===`agent`||c?.role===`supervisor`?{...l,overdue:null}:e}
function au(e,t){let{by:n=0}=t
;if(t.kind===`read`)return n===e.me&&n?{...e,read:Math.max(e.read,t.read)}:e;if(t.kind===`file`&&t.attachment)return e.last?.text?e:hl(e,t.attachment,t.name);if(t.kind===`file`)return ru(e,{...t,type:`message`,text:t.name});if(t.kind!==`nick`)return is(t)?{...e,closesAt:null}:e;let{nick:r}=t
,i=ou(e.here,n,{nick:r})
;return{...e,here:i,nick:n===e.customer?r:e.nick}}
function ou(e,t,n){let r=e.get(t)
;return r?new Map(e).set(t,{...r,...n}):e}
function su(e,t={},n=[]){let r={...e,...t}
;for(let e
 of n)delete r[e];
return r}
var cu=U(document.hasFocus())
,lu=()=>{cu.value=document.hasFocus()
}
;for(let e
 of[`focus`,`blur`])window.addEventListener(e,lu);
document.addEventListener(`visibilitychange`,lu);
var uu=null
;addEventListener(`focusin`,({target:e})=>{e.closest?.(`dialog`)||(uu=e)
});
var du=3
,fu=120
,pu=[[659,0],[880,.16]]
,mu=U(!1)
,Z=null
;function hu(){if(!(Z??=typeof AudioContext>`u`?null:new AudioContext)||Z.state===`running`)return;let{state:e}=Z
;Z.resume().then(()=>{mu.value=!1
}),mu.value=e===`suspended`&&!navigator.userActivation?.hasBeenActive
}
function gu(e,t,n){if(!Z)return null;let r=Z.createOscillator()
,i=Z.createGain()
;return r.frequency.value=t,i.gain.setValueAtTime(0,e),i.gain.linearRampToValueAtTime(n,e+.02),i.gain.exponentialRampToValueAtTime(.001,e+.5),r.connect(i).connect(Z.destination),r.start(e),r.stop(e+.5),r}
function _u(e,t){hu();
let n=Z?.currentTime??0
,r=[]
;for(let i=0
;i<Math.min(Math.max(e,1),fu);i+=du)for(let[e,a]
of pu)r.push(gu(n+i+a,e,t));
return()=>{for(let e
 of r)e?.stop()
}}
function ed(e){hu(),gu(Z?.currentTime??0,587,e/2)
}
function td(e,t,n){if(typeof Notification>`u`||Notification.permission!==`granted`)return null;try{let r=new Notification(e,t)
;return r.onclick=()=>{window.focus(),n?.()
},r}catch{return null}}
function nd(e){return[...e.held.value.filter(({unread:t,session:n})=>t.value>0&&e.isActive(n)).map(({session:t,name:n,unread:r})=>({session:t,name:n,count:r.value,open:()=>e.choose(t)})),...e.lists.unread.value.map(t=>({session:t.session,name:E(t.nick,t.session),count:1,open:()=>e.choose(t.session)}))]}
function rd(e,t){let n=new Map
,r=r=>{for(let[e,{note:t}]
of n)r.some(t=>t.session===e)||(t?.close(),n.delete(e));
let i=e.isSettled&&t.isFirst&&!t.isLookedAt
;for(let{session:e,name:t,count:a,open:o}
of r){let r=n.get(e)
,s=i&&a>(r?.count??0)?td(J(`notify.reply`,{name:_(t)}),{tag:e},o):r?.note
;n.set(e,{count:a,note:s})
}}
,i=L(()=>{let t=nd(e)
;en(()=>r(t))
})
;return()=>{i(),r([])
}}
var id=(e,t,n=``)=>`data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${at}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${n}</svg>`)}`
,ad={calm:id(`#0b5f74`,`#fff`),unread:id(`#0b5f74`,`#fff`,`<circle cx="19" cy="5" r="5" fill="#f3b766"/>`),rings:id(`#d23a2b`,`#fff`)}
;function od(e,t){document.title!==t&&(document.title=t);
let n=document.querySelector(`link[rel="icon"]`)
;n&&n.href!==ad[e]&&(n.href=ad[e])
}
var sd=class{constructor(e){this.isFirst=!navigator.locks,this.id=K(),this.looked=new Set,this.ended=new AbortController;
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
,cd=1e4
,ld=new la(`localStorage`,`holdfast.desk.`)
,ud={off:0,low:.06,full:.25}
,dd=U(ld.get(`loudness`)??`full`)
;function fd(){typeof Notification<`u`&&Notification.permission==="default"&&Notification.requestPermission()
}
function pd(e){let n=new sd(e.agent)
,r=new Map
,i=new AbortController
;for(let e
 of[`pointerdown`,`keydown`])window.addEventListener(e,hu,{signal:i.signal});
let a=t=>{let r=(Date.parse(t.deadline)-e.time())/1e3
,i=n.isFirst?_u(r,ud[dd.peek()]):()=>{}
,a=n.isFirst&&!n.isLookedAt?td(il(t,`notify.offer`),{body:t.service??t.queue,tag:t.reservation}):null
;return()=>{i(),a?.close()
}}
,o=L(()=>{let t=e.offers.value
;for(let e
 of t)r.has(e.reservation)||r.set(e.reservation,a(e));
for(let[e,n]
of r)t.some(t=>t.reservation===e)||(n(),r.delete(e))
})
,s=t(()=>e.held.value.filter(t=>!cu.value||t!==e.current.value).reduce((e,t)=>e+t.unread.value,e.lists.unread.value.length))
,c=s.peek()
,l=0
,u=L(()=>{let t=s.value
;t>c&&e.isSettled&&n.isFirst&&Date.now()-l>cd&&(l=Date.now(),ed(ud[dd.peek()])),c=t
})
,d=rd(e,n)
,f=t(()=>e.held.value.filter(({facts:e})=>ll(e.value)).length)
,p=f.peek()
,m=L(()=>{f.value>p&&e.isSettled&&n.isFirst&&ed(ud[dd.peek()]),p=f.value
})
,h=L(()=>{let[t]=e.offers.value
;if(t)return od(`rings`,il(t,`title.offer`));let n=s.value
;od(n?`unread`:`calm`,n?J(`title.unread`,{count:n}):J(`title.calm`))
})
;return()=>{for(let e
 of[o,u,d,m,h,...r.values()])e();
i.abort(),n.stop()
}}
var Q=ft({views:`Views`,"view.mine":`Mine`,"view.follow_up":`Follow-up`,"view.all":`All`,"empty.mine":`Nothing is assigned to you. New work is under Team.`,"empty.follow_up":`No conversations need a follow-up.`,partial:`This list may be incomplete at the moment.`,"status.waiting":`Waiting`,"status.active":`Active`,"status.wrap_up":`Wrap-up`,"status.unassigned":`Unassigned`,"status.parked":`Snoozed`,"status.follow_up":`Needs follow-up`,"status.closed":`Completed`,select:`Select {name}`,"select.all":`Select all`,selected:`{count} selected`,actions:`Actions for the selection`,take:`Take`,assign:`Assign`,tag:`Tag`,close:`Complete`,"assign.title":{one:`Assign {count} conversation`,other:`Assign {count} conversations`},"assign.hint":`Snoozed conversations move to this agent and stay snoozed.`,"assign.how":`Handover`,"assign.offer":`Offer now, then to colleagues`,"assign.keep":{one:`Keep for them for {count} hour`,other:`Keep for them for {count} hours`},"assign.kept":`They return to the queue after that time, or when the customer writes. Reply deadlines stop. Live chats cannot wait, and are offered now.`,"tag.title":{one:`Tag {count} conversation`,other:`Tag {count} conversations`},"tag.name":`Tag`,"close.title":{one:`Complete {count} conversation`,other:`Complete {count} conversations`},"close.hint":`Open chats end for the customer too, and unanswered ones move to Needs follow-up. Selected follow-ups are dismissed. That cannot be undone, except in the team inbox.`,"close.none":`None`,results:`Results`,"results.running":`Working on {number} of {total}…`,"results.done":`{done} of {total} succeeded`,"results.hide":`Hide results`,"done.taken":`Taken`,"done.transferred":`Transferred to {name}`,"done.offered":`Queued for {name}, or else the next available agent`,"done.moved":`Kept for {name}`,"done.tagged":`Tagged {name}`,"done.closed":`Completed`,"done.dismissed":`Follow-up dismissed`,"done.left":`Still open, because a colleague is in it`,"failed.notYours":`Take this conversation first.`,"failed.taken":`{name} has taken this conversation in the meantime.`,"failed.woken":`This conversation is no longer snoozed.`,"failed.ended":`This conversation has already ended.`,"failed.target":`This queue or agent cannot serve the conversation.`,unreadable:`Take this conversation to read it.`,withBot:`With the bot`,"withBot.hint":`Your reply takes over.`,takeOver:`Take over`,reopen:`Reopen`,loading:`Loading…`,pages:`List pages`,page:`Page {number}`,"page.empty":`This page has no entries.`,previous:`Previous`,next:`Next`,"contacts.search":`Search`,"contacts.example":`Name, email, phone or customer number`,"contacts.count":{one:`{count} contact`,other:`{count} contacts`},"contacts.paged":`This list is unsorted, because there are too many contacts. Search to find a person.`,"contacts.first":`The first {count} matches. Type more to narrow them.`,"contacts.none":`No contacts match.`,"contacts.empty":`No contacts yet. Customers appear here when they identify themselves, or when an admin imports them.`,"contacts.type":`Type the start of a name, or an email address, phone number or customer number.`,"view.team":`Team`,"view.open":`Open`,"view.snoozed":`Snoozed`,"view.go":`Go to {name}`,"empty.team":`Nobody is waiting for the team.`,"empty.open":`No conversations are open.`,"empty.snoozed":`No conversations are snoozed.`,"empty.filtered":`Nothing in this list matches.`,omitted:`Live chats not shown: {count}.`,"group.queued":`In the queue`,"group.live":`Live chats`,"group.mentions":`Mentions`,"group.waiting":`Needs reply`,"group.bot":`With the bot`,"group.answered":`Replied`,"group.snoozed":`Snoozed`,"group.follow_up":`Needs follow-up`,"status.open":`Open`,"status.late":`Waiting over {time}`,"status.overdue":`Overdue`,mentioned:`Mentioned`,unread:`Unread`,more:`Show more`,search:`Search this list`,"search.all":`Search all conversations`,filter:`Filter`,"filter.state":`Status`,"filter.queue":`Queue`,"filter.service":`Service`,"filter.channel":`Channel`,"filter.agent":`Agent`,"filter.unit":`Unit`,"filter.tag":`Tag`,checked:`Only the first {count} conversations were checked. Show more checks the next ones.`,"filter.web":`Web chat`,"filter.any":`Any`,"filter.remove":`Remove filter: {label}`,"select.none":`Clear selection`,spam:`Spam`,"done.assigned":`Assigned to {name}`,undo:`Undo`,"done.undone":`Open again`,"done.merged":`Merged into another conversation`,"merge.open":`Open that conversation`,"reopen.silently":`Reopen without a message`,"note.add":`Add a note`,"note.text":`Internal note`,merge:`Merge`,"merge.title":`Merge into another email`,"merge.hint":`This conversation closes. Its messages and later replies appear in the one that you choose. A merge cannot be undone.`,"merge.none":`This customer has no other open email on this channel.`,"merge.confirm":`{source} and {target} are the same person. Replies go only to {target}.`,"merge.unverified":`{address} (not verified)`,"done.spam":`Marked as spam`,conversation:`Conversation`,gone:`This conversation does not exist, or you do not have access to it.`,erased:`This conversation was erased. Its messages and files no longer exist.`},{de:()=>M(()=>import(`./inbox-de.js`),[],import.meta.url)})
;function md(e,{consult:t,mode:n,agent:r}){let i=e.facts.value.consults.some(e=>!e.agent&&`agent`in e.target&&e.target.agent===r)
,a=(e,t)=>({name:e,label:J(`colleague.${e}Whom`,{name:s(r)}),run:t})
;return[...n===`consult`&&!i?[a(`conference`,()=>e.request({op:`consult`,agent:r,mode:`conference`}))]:[],a(`transfer`,()=>e.request({op:`transfer`,agent:r})),a(`remove`,()=>e.request({op:`end_consult`,consult:t}))]}
function hd({one:e,consult:t}){let n=[`consult`,`transfer`,`end_consult`].some(t=>e.isPending(t))
;return u(`div`,{class:`colleague-actions`,role:`group`,"aria-label":s(t.agent),children:md(e,t).map(({name:e,label:t,run:r})=>u(A,{small:!0,title:t,disabled:n,onClick:r,children:J(`colleague.${e}`)},e))})}
function gd({one:e,consult:{consult:t,mode:n,target:r}}){let i=ps(r)
;return u(`li`,{children:[u(ia,{icon:tt}),u(`span`,{class:`grow cut`,children:i}),u(`span`,{class:`small-text soft`,children:J(`people.invited.${n}`)}),X(e.facts.value)&&u(A,{bare:!0,small:!0,"aria-label":J(`colleague.cancelWhom`,{name:i}),onClick:()=>e.request({op:`end_consult`,consult:t}),children:J(`notes.later`)})]})}
var _d=V(async()=>(await M(async()=>{let{InviteDialog:e}=await import(`./collaboration-InviteDialog.js`)
;return{InviteDialog:e}},__vite__mapDeps([0,1,2]),import.meta.url)).InviteDialog)
,ef=V(async()=>(await M(async()=>{let{Articles:e}=await import(`./assist-assist.js`)
;return{Articles:e}},__vite__mapDeps([3,1,2,4,5,6,7,8]),import.meta.url)).Articles)
,tf=V(async()=>(await M(async()=>{let{AssistBar:e}=await import(`./assist-assist.js`)
;return{AssistBar:e}},__vite__mapDeps([3,1,2,4,5,6,7,8]),import.meta.url)).AssistBar)
,nf=V(async()=>(await M(async()=>{let{Summary:e}=await import(`./assist-assist.js`)
;return{Summary:e}},__vite__mapDeps([3,1,2,4,5,6,7,8]),import.meta.url)).Summary)
,rf=V(async()=>(await M(async()=>{let{Translation:e}=await import(`./assist-assist.js`)
;return{Translation:e}},__vite__mapDeps([3,1,2,4,5,6,7,8]),import.meta.url)).Translation)
,af=V(async()=>(await M(async()=>{let{Tools:e}=await import(`./email-email.js`)
;return{Tools:e}},__vite__mapDeps([9,1,2,4,5,6,7,10,11]),import.meta.url)).Tools)
,of=V(async()=>(await M(async()=>{let{NewMessage:e}=await import(`./email-email.js`)
;return{NewMessage:e}},__vite__mapDeps([9,1,2,4,5,6,7,10,11]),import.meta.url)).NewMessage)
,sf=V(async()=>(await M(async()=>{let{ReplyRecipients:e}=await import(`./email-email.js`)
;return{ReplyRecipients:e}},__vite__mapDeps([9,1,2,4,5,6,7,10,11]),import.meta.url)).ReplyRecipients)
,cf=V(async()=>(await M(async()=>{let{KeyList:e}=await import(`./commands-KeyList.js`)
;return{KeyList:e}},__vite__mapDeps([12,1,2,13]),import.meta.url)).KeyList)
,lf=V(async()=>(await M(async()=>{let{Palette:e}=await import(`./commands-Palette.js`)
;return{Palette:e}},__vite__mapDeps([14,1,2,15,5,6,16,4,7,17,13]),import.meta.url)).Palette)
,uf=V(async()=>(await M(async()=>{let{ParkDialog:e}=await import(`./parking-ParkDialog.js`)
;return{ParkDialog:e}},__vite__mapDeps([18,1,2]),import.meta.url)).ParkDialog)
,df=V(async()=>(await M(async()=>{let{AwayDialog:e}=await import(`./list-AwayDialog.js`)
;return{AwayDialog:e}},__vite__mapDeps([19,1,2]),import.meta.url)).AwayDialog)
,ff=V(async()=>(await M(async()=>{let{BulkBar:e}=await import(`./inbox-BulkActions.js`)
;return{BulkBar:e}},__vite__mapDeps([20,1,2,21]),import.meta.url)).BulkBar)
,pf=V(async()=>(await M(async()=>{let{Reply:e}=await import(`./followUps-Reply.js`)
;return{Reply:e}},__vite__mapDeps([22,1,2,4,5,6,7,10,11,23]),import.meta.url)).Reply)
,mf=V(async()=>(await M(async()=>{let{AfterClose:e}=await import(`./corrections-AfterClose.js`)
;return{AfterClose:e}},__vite__mapDeps([24,1,2,25]),import.meta.url)).AfterClose)
,hf=V(async()=>(await M(async()=>{let{MergeDialog:e}=await import(`./corrections-MergeDialog.js`)
;return{MergeDialog:e}},__vite__mapDeps([26,1,2,4,5,6,7,25]),import.meta.url)).MergeDialog)
,gf=V(async()=>(await M(async()=>{let{Routing:e}=await import(`./routing-Routing.js`)
;return{Routing:e}},__vite__mapDeps([27,28,1,2,29]),import.meta.url)).Routing)
,_f=V(async()=>(await M(async()=>{let{Finder:e}=await import(`./search-search.js`)
;return{Finder:e}},__vite__mapDeps([30,1,2,4,5,6,7,15,16,17,31]),import.meta.url)).Finder)
,ep=V(async()=>(await M(async()=>{let{ItemSheet:e}=await import(`./search-search.js`)
;return{ItemSheet:e}},__vite__mapDeps([30,1,2,4,5,6,7,15,16,17,31]),import.meta.url)).ItemSheet)
,tp=V(async()=>(await M(async()=>{let{Matches:e}=await import(`./search-search.js`)
;return{Matches:e}},__vite__mapDeps([30,1,2,4,5,6,7,15,16,17,31]),import.meta.url)).Matches)
,np=V(async()=>(await M(async()=>{let{RecordDetails:e}=await import(`./search-search.js`)
;return{RecordDetails:e}},__vite__mapDeps([30,1,2,4,5,6,7,15,16,17,31]),import.meta.url)).RecordDetails)
,rp=V(async()=>(await M(async()=>{let{Directory:e}=await import(`./inbox-Directory.js`)
;return{Directory:e}},__vite__mapDeps([32,1,2,15,5,6,16,4,7,17,21]),import.meta.url)).Directory)
,ip=V(async()=>(await M(async()=>{let{Earlier:e}=await import(`./side-Earlier.js`)
;return{Earlier:e}},__vite__mapDeps([33,1,2]),import.meta.url)).Earlier)
,ap=V(async()=>(await M(async()=>{let{SavedViews:e}=await import(`./preferences-SavedViews.js`)
;return{SavedViews:e}},__vite__mapDeps([34,1,2,35]),import.meta.url)).SavedViews)
,op=V(async()=>(await M(async()=>{let{SaveView:e}=await import(`./preferences-SavedViews.js`)
;return{SaveView:e}},__vite__mapDeps([34,1,2,35]),import.meta.url)).SaveView)
,sp=V(async()=>(await M(async()=>{let{NotificationsDialog:e}=await import(`./preferences-Notifications.js`)
;return{NotificationsDialog:e}},__vite__mapDeps([36,1,2,35,37,38]),import.meta.url)).NotificationsDialog)
,cp=[`mine`,`team`,`open`,`snoozed`,`follow_up`,`all`]
,$=t(()=>[...cp,`contacts`].find(e=>e===i.value.view)??`mine`)
,lp=()=>matchMedia(`(max-width: 720px)`).matches
;function up(e){let t=Object.keys(i.peek()).filter(e=>e!==`open`||lp())
;return{...Object.fromEntries(t.map(e=>[e,``])),view:e}}
var dp={waiting:`team`,parked:`snoozed`}
;function fp(){let[e,t=``,n]=location.hash.slice(1).split(`/`)
;e===`contacts`&&k(up(e)),e===`inbox`&&k({...up(dp[t]??t),...n&&{open:n}})
}
fp(),addEventListener(`hashchange`,fp);
var pp={mine:an,team:ca,open:T,snoozed:tt,follow_up:fr,all:dn}
,mp=({queue:e})=>W.value||!!D.value?.queues.some(t=>t.pull&&t.queue===e)
,hp=e=>e.board.value?.waiting.filter(t=>mp(t)&&!e.isActive(t.session))??[]
;function gp(e){let{queues:t=[],unattended:n=0,follow_ups:r=0}=e.board.value??{}
,{waiting:i,answered:a,filing:o}=e.order.value
,s=e.lists.assigned.value.filter(({status:e,unread:t,mentioned:n})=>e!==`parked`||t||n)
;return{mine:i.length+a.length+o.length+s.length,team:t.filter(mp).reduce((e,t)=>e+t.waiting,n),follow_up:r}}
function _p({desk:e}){let t=gp(e)
,n=e.lists.unread.value.length>0||e.order.value.waiting.length>0
,r=W.value||!!e.board.value?.unattended||C()
;return u(`nav`,{class:`inbox-views`,"aria-label":Q(`views`),children:[cp.filter(e=>e!==`open`||r).map(e=>{let r=pp[e]
;return u(`a`,{...na(up(e)),"aria-current":e===$.value?`true`:void 0,children:[u(r,{}),u(`span`,{class:`cut`,children:Q(`view.${e}`)}),!!t[e]&&u(`span`,{class:e===`mine`&&n?`count`:`number`,children:t[e]})]},e)}),p()&&u(ap,{})]})}
function em(e,t=``){let n=(e?.agents??[]).filter(({agent:e,disabled:n})=>e!==t&&!n)
,r=(e?.queues??[]).map(({queue:e})=>om(e,n))
;return n.sort((e,t)=>Number(nm(e))-Number(nm(t))),[...r.map(e=>({...e,status:`${e.hint} · ${e.status}`})),...n.map(im)]}
var tm=({state:e,load:t,capacity:n})=>e===`ready`?t<n:e!==`not_ready`&&e!==`signed_out`
,nm=({state:e})=>e===`signed_out`
;function rm(e,{unit:t,here:n},r){let i=[...n.values()].filter(({audience:e})=>e===`all`).map(({agent:e})=>e)
,a=(e?.agents??[]).filter(({agent:e,units:n,disabled:a})=>!a&&n.includes(t)&&![r,...i].includes(e))
,o=(e?.queues??[]).filter(e=>e.unit===t)
;return[...a.filter(e=>!nm(e)).map(im),...o.map(({queue:e})=>om(e,a)),...a.filter(nm).map(im)]}
function im(e){let{agent:t,nick:n,skills:r,queues:i}=e
;return{value:`agent ${t}`,label:_i(e),hint:[g(r),i.map(N).join(`, `)].filter(Boolean).join(` · `),target:{agent:t},status:tn(e)||am(e),disabled:nm(e),warning:tm(e)?``:J(`transfer.agentAway`,{name:_(n||t)})}}
function am({state:e,load:t,capacity:n}){return e===`signed_out`?J(`invite.signedOut`):e!==`ready`&&e!==`not_ready`?``:`${J(e===`ready`?`own.ready`:`own.notReady`)} · ${J(`invite.load`,{load:t,capacity:n})}`}
function om(e,t){let n=_e.value?de.value?.[e]:void 0
,r=n??t.some(t=>t.queues.includes(e)&&tm(t))
,i=n??t.filter(({state:t,queues:n})=>t===`ready`&&n.includes(e)).length
;return{value:`queue ${e}`,label:N(e),hint:J(`transfer.queue`),target:{queue:e},status:J(`invite.available`,{count:i}),disabled:!1,warning:r?``:J(`transfer.queueAway`)}}
function sm(e){return e.code===`not_signed_in`?J(`invite.notSignedIn`):e.code===`at_capacity`?J(`invite.atCapacity`):hr(e)}
var cm=5
;async function lm(e,t,n){let r=[]
,i=``
;for(let t=0
;t<cm&&(t===0||i);t+=1){let t=await P(`GET /v1/threads/{thread}`,{path:{thread:e},query:{through:n,cursor:i}})
;r.push(...t.records),i=t.cursor??``
}let a=r.findIndex(e=>e.session===t)
;return(a<0?r:r.slice(0,a)).reverse()}
function um({one:e,thread:t}){let{data:n}=si(()=>lm(t,e.session,e.through),e.session)
;return n.value?.length?u(`nav`,{class:`thread row`,"aria-label":J(`thread.title`),children:[u(`span`,{class:`small-text soft`,children:J(`thread.title`)}),n.value.map(t=>u(A,{bare:!0,small:!0,"aria-current":e.past.value?.session===t.session?`true`:void 0,onClick:()=>e.past.value=t,children:[ae(t.started),` `,et(t.started)]},t.session))]}):null}
var dm={session:``,nick:``,status:`active`,at:``,service:``,queue:null,channel:null,agent:null,workbin:null,tags:[],overdue:!1,readable:!0,unread:!1,mentioned:!1,undelivered:!1}
,fm=({status:e})=>e===`active`||e===`wrap_up`
;function pm({mentioned:e,inbox:t,agent:n,unread:r},i){return!!(e||(t?t.unread&&(n??i)===i:r))}
var mm=({status:e,at:t,inbox:n})=>e===`waiting`?t:n?.waiting_since??null
,hm=({at:e,inbox:t})=>t?.last_activity??e
;function gm({waiting:e,open:t}){let n=t.filter(({state:e,agent:t})=>e===`online`||t).map(e=>({...e,status:e.state===`online`?e.agent?`active`:`unassigned`:`wrap_up`}))
;return[...e.map(e=>({...e,status:`waiting`})),...n].map(e=>({...dm,...e,nick:e.nick??``,at:e.since,overdue:!!e.overdue}))}
function _m(e){let{session:t,service:n,queue:r,channel:i=null,tags:a=[],started:o}=e
,s=e.ended?e.state===`closed`?`closed`:`wrap_up`:e.parked?`parked`:`open`
,c=e.inbox?e.inbox.assignee:e.last_agent??e.agents.at(-1)??null
;return{...dm,session:t,service:n,queue:r,channel:i,tags:a,at:o,status:s,agent:c,nick:e.contact.name??``}}
var eh=[`state`,`queue`,`service`,`channel`,`agent`,`unit`,`tag`]
,th=e=>Object.fromEntries(eh.flatMap(t=>e[t]?[[t,e[t]]]:[]))
,nh=e=>[...eh,`text`].some(t=>e[t])
;function rh(e,t){let{nick:n,subject:r,preview:i,queue:a,service:o,tags:c}=e
,l=e.agent??e.workbin?.match(/^agent:(.*)/)?.[1]
,u=t.state===`late`&&e.status===`waiting`&&rr(e.at).heat===`hot`
,d=t.state===`overdue`&&e.overdue
,f=u||d?t.state:e.status
,p={tag:c.find(e=>e===t.tag),state:f,queue:a,service:o,agent:l,channel:e.channel??`web`,unit:j(o)?.unit}
,m=[n,r,i?.text,a&&N(a),l&&s(l),...c.map(ci)]
,h=z(t.text??``).split(/\s+/)
;return eh.every(e=>!t[e]||t[e]===p[e])&&h.every(e=>z(m.join(` `)).includes(e))}
var ih=[`queued`,`live`,`mentions`,`waiting`,`bot`,`answered`,`snoozed`,`follow_up`]
;function ah(e,t){return t&&e.mentioned?`mentions`:e.status===`open`?mm(e)?`waiting`:e.inbox?.with_bot?`bot`:`answered`:e.status===`parked`?t&&e.unread?`waiting`:`snoozed`:e.status===`follow_up`?`follow_up`:e.status===`waiting`?`queued`:`live`}
function oh(e,t){let n=e=>Date.parse(mm(e)??e.inbox?.last_activity??``)||0
,r=[...new Map(e.map(e=>[e.session,e])).values()].sort((e,t)=>n(e)-n(t))
;return ih.map(e=>[e,r.filter(n=>ah(n,t)===e)]).filter(([,e])=>e.length>0)}
var sh=3e5
;function ch({desk:e,session:t,name:n,channel:r,class:i,badges:a,wait:o,time:s,children:c}){let l=e.chosen.value===t
;return u(`li`,{class:`listed`,children:[u(`a`,{class:`line ${i} ${l?`here`:``}`,"aria-current":l?`true`:void 0,"data-session":t,...na({open:t},()=>e.choose(t)),children:[u(_a,{channel:r??void 0}),u(`span`,{class:`name`,children:[u(`b`,{class:`cut`,dir:`auto`,children:n}),a]}),o?u(lh,{...o}):u(`span`,{class:`time`,children:s}),c]}),u(`label`,{class:`select`,children:u(`input`,{type:`checkbox`,"aria-label":Q(`select`,{name:n}),checked:e.bulk.selected.value.includes(t),onChange:({currentTarget:n})=>e.bulk.select([t],n.checked)})})]})}
function lh({since:e,due:t,isOverdue:n}){let r=Date.parse(e)
,i=n?1:(I.value-r)/(t?Date.parse(t)-r:sh)
,a=i>=1?`hot`:i>=2/3?`warm`:``
;return u(G,{children:[u(`span`,{class:`time wait ${a}`,children:un(ri(e))}),u(`span`,{class:`tide ${a}`,style:{"--t":i.toFixed(2)}})]})}
var uh=({agent:e,workbin:t})=>e?sa(e):t?te(t):``
;function dh({session:e,readable:t,status:n,preview:r}){let i=F(null)
,a=t&&!r&&(n!==`follow_up`||W.value||C())
;return B(()=>{let t=a
;return ns(e,()=>t).then(e=>{t&&(i.value=e),t&&e?.isSample&&(fo.value=!0)
}),()=>{t=!1
}},[e,a,n===`unassigned`,uo.value]),i.value}
function fh({desk:e,entry:t,found:n}){let{session:r,status:i,queue:a,channel:o,preview:s,overdue:c}=t
,l=dh(t)
,d=t.subject||l?.subject
,f=mm(t)
,p=pm(t,e.agent)
,m=e.chosen.value!==r&&e.store.get(`session.${r}.draft.all`)
,h=[a?N(a):dt(t.service),...t.tags.map(ci)]
,g=n?.result||t.inbox?.with_bot&&Q(`withBot`)||(n||i===`wrap_up`)&&Q(`status.${i}`)
;return u(ch,{desk:e,session:r,name:E(pe(t.nick)||pe(l?.nick)||n?.alias,r),channel:o,class:`${p?`unread`:``} ${n?`hit`:``}`,wait:f?{since:f,due:t.inbox?.reply_by,isOverdue:c}:null,time:u(`time`,{dateTime:hm(t),children:n?.time??O(hm(t))}),badges:u(G,{children:[t.mentioned?u(`span`,{class:`count mention`,children:Q(`mentioned`)}):p&&u(`span`,{class:`dot on`,children:u(`span`,{class:`unseen`,children:Q(`unread`)})}),t.undelivered&&u(`span`,{class:`overdue`,children:J(`followUp.undelivered`)}),c&&u(`span`,{class:`overdue`,children:J(`line.overdue`)})]}),children:[d&&u(`span`,{class:`last subject cut`,dir:`auto`,children:d}),n?.snippets||t.readable&&u(`span`,{class:`last opening cut`,dir:`auto`,children:[m?u(`b`,{class:`draft`,children:[J(`line.draft`),` `]}):s?.from_customer===!1&&u(fr,{size:`small`}),m||(s??l)?.text]}),u(`span`,{class:`details`,children:[u(es,{channel:o??void 0,bare:!0}),u(`span`,{class:`cut grow`,children:h.filter(Boolean).join(` · `)}),u(`span`,{class:`cut end`,children:[g,($.value!==`mine`||t.agent!==e.agent)&&uh(t)].filter(Boolean).join(` · `)})]})]})}
var ph=`finish`
,mh=`finish-menu`
;function hh({one:e}){return u(`span`,{class:`own complete`,children:[u(A,{small:!0,icon:m,"aria-label":J(`finish.go`),disabled:e.isPending(`conclude`),onClick:gh,children:u(`span`,{class:`word`,children:J(`finish.go`)})}),u(f,{id:mh,label:J(`finish.long`),icon:x,form:!0,children:u(_h,{one:e})})]})}
var gh=()=>document.querySelector(`#${ph}`)?.requestSubmit()
;function _h({one:e}){let{service:t,disposition:r,phase:i}=e.facts.value
,a=F(``)
,s=function(e){return(D.value?.services.find(t=>t.service===e)?.dispositions??[]).map(e=>({value:e,label:y(e)}))}(t)
,c=e.draft(`result`)
,l=e.draft(`finish`)
,f=e.isPending(`conclude`)
,p=t=>{let n=String(new FormData(t).get(`disposition`)??``).trim()
,r=o(s,n)
;if(t.closest(`[popover]`)?.togglePopover(!!n&&s.length>0&&!r),n&&s.length&&!r){let e=s.map(({label:e})=>_(e)).slice(0,8)
;a.value=J(`finish.unknown`,{name:_(n),names:e.join(`, `)});
return}let i=r?.value??n
,c=String(new FormData(t).get(`note`)??``).trim()
;e.complete({...i?{disposition:i}:{},...c?{note:c}:{}})
}
;return u(`form`,{id:ph,class:`conclude`,hidden:i===`done`,onSubmit:e=>{e.preventDefault(),i!==`done`&&p(e.currentTarget)
},children:[u(it,{name:`disposition`,label:J(`finish.result`),choices:s,text:c.value,hint:r&&y(r),onText:e=>{c.value=e,a.value=``
},trouble:a.value}),u(d,{label:J(`finish.note`),name:`note`,lines:2,value:l.value,onInput:({currentTarget:e})=>l.value=e.value}),e.hasModel&&u(nf,{session:e.session,note:l,isAutomatic:i===`wrap-up`}),u(A,{type:`submit`,primary:!0,icon:m,disabled:f,children:[f?b(`talk.sending`):J(`finish.go`),` `,u(`kbd`,{children:Y(`finish`)})]}),j(t)?.inbox&&u(`div`,{class:`row`,children:[u(A,{bare:!0,small:!0,disabled:f,popovertarget:`finish-menu`,onClick:()=>e.complete({dismiss:!0}),children:J(`finish.noReply`)}),u(A,{bare:!0,small:!0,icon:n,disabled:f,popovertarget:`finish-menu`,onClick:()=>e.complete({spam:!0}),children:J(`finish.spam`)})]})]})}
function eg({desk:e,one:t}){let{phase:n,isClosed:r,audience:i,invitedAs:a,service:o,completing:s,inbox:c}=t.facts.value
;return n===`taking`?u(`p`,{class:`done`,children:J(`done.taking`,{name:_(t.name)})}):n===`wrap-up`&&i===`all`&&!a?u(`div`,{class:`done wrap-up`,children:[u(`p`,{children:J(`done.file`)}),u(_h,{one:t})]}):s?u(rg,{desk:e,one:t,text:Q(s.outcome===`spam`?`done.spam`:`done.closed`),children:u(A,{disabled:e.pulling.value.has(t.session),onClick:()=>void e.pull(t.session,c?.assignee),children:Q(`undo`)})},`completing`):r?u(G,{children:[p()&&u(mf,{desk:e,one:t}),u(tg,{desk:e,one:t})]}):o?u(ng,{desk:e,one:t}):null}
function tg({desk:e,one:t}){let n={session:t.session}
,{disposition:r,phase:i,mergedInto:a}=t.facts.value
,{error:o,run:s}=er()
,c=F(null)
,l=ne(()=>e.board.value?.follow_ups).value
,d=i===`reading`||$.value===`follow_up`
,{data:f,problem:p}=si(async()=>d?P(`GET /v1/follow-ups/{session}`,{path:n}):null,`${d}`,l)
;if(f.value)return u(pf,{desk:e,one:t,title:J(`followUp.${f.value.entry.reason}`),reach:p.value?void 0:f.value.reach,problem:p.value?.details,onClose:()=>e.choose(null)});if(a)return u(rg,{desk:e,one:t,text:Q(`done.merged`),children:!e.only&&u(A,{onClick:()=>e.choose(a),children:Q(`merge.open`)})});if(c.value)return u(pf,{desk:e,one:t,reach:c.value,isReopening:!0,onClose:()=>c.value=null});let m=async()=>c.value=await P(`GET /v1/records/{session}/reach`,{path:n})
;return u(rg,{desk:e,one:t,text:r?J(`done.as`,{result:_(y(r))}):J(`done.done`),children:[!e.only&&u(A,{onClick:()=>void s(m),children:Q(`reopen`)}),u(ta,{text:o.value})]})}
function ng({desk:e,one:t}){let{session:n}=t
,{parked:r,assigned:i,queue:a,phase:o}=t.facts.value
,s=si(()=>P(`GET /v1/inbox/{session}`,{path:{session:n}}),n,`${r?.seq} ${i} ${a}`).data.value
,c=s&&[Q(`status.${s.status}`),uh(s)].filter(Boolean).join(` · `)
,l=!!r||s?.status===`parked`
,d=W.value&&!e.only&&(o===`reading`||$.value!==`mine`)
,f=w()&&(l||d||s?.status===`waiting`&&mp(s))
,p=hn(`inbox`,`watch`,e.isServing)
;return u(rg,{desk:e,one:t,text:r?J(`done.parked`,{due:O(r.due)}):c??``,children:[d&&u(G,{children:[u(A,{bare:!0,title:J(`done.whyLong`),onClick:()=>t.dialog.value=`routing`,children:J(`done.why`)}),u(`a`,{class:`button`,...p,href:`${p.href}?monitor=${n}`,children:J(`done.coach`)})]}),f&&u(A,{primary:o===`reading`,disabled:e.pulling.value.has(n),onClick:()=>void e.pull(n,i),children:l?J(`workbin.resume`):Q(i?`takeOver`:`take`)})]})}
function rg({desk:e,one:t,text:n,children:r}){let i=rn(null)
,a=t.facts.value.phase===`done`
;return B(()=>{a&&document.activeElement===document.body&&i.current?.querySelector(`button`)?.focus()
},[]),u(`div`,{ref:i,class:`done row`,children:[u(`span`,{class:`grow`,children:n}),a&&u(ig,{desk:e,one:t,primary:!0}),a&&u(A,{onClick:()=>e.close(t.session),children:J(`done.close`)}),r]})}
function ig({desk:e,one:t,primary:n=!1}){let r=e.conversations.value.get(e.order.value.waiting[0]??``)
,i=e.lists.listed.value.filter(({session:e,status:n})=>e!==t.session&&n===`open`)
,a=i.find(({session:t})=>t===e.lists.near(1))??i[0]
,o=r??(a&&{session:a.session,name:E(a.nick,a.session)})
;return!o||e.only?null:u(A,{primary:n,small:!n,class:`next`,onClick:()=>e.choose(o.session),children:u(`span`,{class:`cut`,children:J(`done.next`,{name:_(o.name)})})})}
var ag=(e,t)=>{switch(e.type){case`queued`:case`offered`:case`away`:case`back`:case`stopped`:return null;case`identified`:return t.events.peek().find(({type:e})=>e===`identified`)?.seq===e.seq?null:nc(e,t);case`joined`:return e.party.role===`customer`?null:nc(e,t);case`concluded`:return e.agent===_r.value?.agent?null:nc(e,t);case`disposition`:return nc({...e,code:y(e.code)},t);default:return nc(e,t)}}
,og=36e5
,sg=8
,cg=720*og
;function lg(e){let t=new Date(e+2*og-1).setMinutes(0,0,0)
,n=t=>{let n=new Date(e)
;return n.setDate(n.getDate()+t),n.setHours(sg,0,0,0)}
,r=(8-new Date(e).getDay())%7
;return[t,n(1),n(r>1?r:r+7)]}
var ug=e=>new Date(e-new Date(e).getTimezoneOffset()*6e4).toISOString().slice(0,16)
;function dg({one:e}){return u(f,{label:J(`park.go`),icon:tt,worded:!0,children:[u(`p`,{class:`small-text soft`,children:J(`park.hint`)}),lg(I.value).map((t,n)=>u(A,{bare:!0,disabled:e.isPending(`park`),"aria-label":J(`park.until`,{due:O(t,I.value)}),onClick:()=>e.park({due:new Date(t).toISOString()}),children:O(t,I.value)},n)),u(A,{bare:!0,icon:le,onClick:()=>e.dialog.value=`park`,children:J(`park.options`)})]})}
var fg=e=>D.value?.agents.filter(({units:t,disabled:n})=>t.includes(e)&&!n)??[]
;function pg({agent:e,nick:t},n){let r=n.some(n=>n.agent!==e&&[n.agent,n.nick].map(z).includes(z(t)))
;return t&&!r?t:e}
var mg=e=>e.split(/(?:^|[\s(,;])@(?=\S)/).slice(1)
;function hg(e,t){let n=mg(e).map(z).flatMap(e=>{let n=t=>t!==``&&e.startsWith(z(t))&&!/^[-_.@]?[\p{L}\p{N}]/u.test(e.slice(z(t).length))
;return t.filter(({agent:e,nick:t})=>n(e)||n(t)).flatMap(e=>[e.agent,pg(e,t)].filter(n).map(({length:t})=>({agent:e.agent,length:t}))).sort((e,t)=>t.length-e.length)[0]?.agent??[]})
;return[...new Set(n)]}
var gg={mentions:20,words:5}
,_g=(e,t)=>mg(e).slice(0,gg.mentions).flatMap(e=>{let n=e.match(/[\p{L}\p{M}\p{N}]+/gu)?.slice(0,gg.words)??[]
,r=n.map((e,t)=>n.slice(0,t+1).join(` `))
;return r.filter((e,n)=>r.slice(0,n).every(t))})
,e_=e=>/(?:^|[\s(,;])@(\S*|\S+(?: [^\s@]*){1,4})$/.exec(e)?.[1]
;function t_(e,t){if(!e.includes(` `))return t;let n=z(e)
;return e.endsWith(` `)&&t.some(({agent:e,nick:t})=>e===n||z(t)===n)?[]:t.filter(({nick:t})=>` ${z(t)}`.includes(` ${n}${e.endsWith(` `)?` `:``}`))}
var n_=`agent `
,r_=`queue `
,i_=`step `
,a_=e=>(j(e)?.steps??[]).map(({step:e,title:t})=>({value:i_+e,label:t,group:J(`transfer.step`)}))
,o_=`transfer`
;function s_({one:e}){let t=F(``)
,n=F(``)
,r=e.draft(`transfer`)
,i=F(!0)
,a=F(!1)
,s=on(t.value,a.value)
,c=em(D.value,_r.value?.agent)
,l=e=>c.filter(({value:t})=>t.startsWith(e))
,p=[...l(r_),...a_(e.facts.value.service),...l(n_)]
,m=p.some(({value:e})=>e.startsWith(i_))
,h=a=>{let s=new FormData(a)
,c=String(s.get(`target`)??``).trim()
,l=o(p,c)??p.find(({value:e})=>e.slice(6).toLowerCase()===c.toLowerCase())
;if(p.length&&!l){let e=p.map(({label:e})=>_(e)).slice(0,8)
;n.value=J(`transfer.unknown`,{name:_(c),names:e.join(`, `)});
return}let u=function(e,t){return e.startsWith(i_)?{step:e.slice(5),return:t}:e.startsWith(n_)?{agent:e.slice(6)}:{queue:e.slice(6)}}(l?.value??`${s.get(`kind`)} ${c}`,i.value)
;e.forget(`transfer`),r.value.trim()&&e.model.thread.post({op:`note`,text:r.value.trim()}),e.model.thread.post({op:`transfer`,...u}),r.value=``,t.value=``,n.value=``,a.closest(`[popover]`)?.hidePopover()
}
;return u(f,{id:o_,label:J(`transfer.go`),icon:ea,worded:!0,form:!0,onToggle:e=>{a.value=e,e||([t.value,n.value]=[``,``])
},children:u(`form`,{class:`transfer`,onSubmit:e=>{e.preventDefault(),h(e.currentTarget)
},children:[!D.value&&u(d,{label:J(`transfer.kind`),name:`kind`,choices:[{value:`queue`,label:J(`transfer.queue`)},{value:`agent`,label:J(`transfer.colleague`)}]}),u(it,{name:`target`,label:J(m?`transfer.toOrStep`:D.value?`transfer.to`:`transfer.name`),empty:s,choices:p,text:t.value,onText:e=>{t.value=e,n.value=``
},trouble:n.value}),u(`p`,{class:`availability`,role:`status`,children:o(c,t.value)?.warning}),o(p,t.value)?.value.startsWith(i_)&&u(`label`,{class:`row`,children:[u(`input`,{type:`checkbox`,checked:i.value,onChange:({currentTarget:e})=>i.value=e.checked}),J(`transfer.return`)]}),u(d,{label:J(`transfer.note`),name:`word`,lines:2,value:r.value,onInput:({currentTarget:e})=>r.value=e.value}),e.hasModel&&a.value&&u(nf,{session:e.session,note:r,isAutomatic:!0,isTemporary:!0}),u(A,{type:`submit`,primary:!0,children:J(`transfer.go`)})]})})}
var c_=30
;function l_({inbox:e,unit:t,service:n},r){let i=e?.assignee
,a=(e,t,n,r)=>({value:e,label:t,status:n,request:r})
,o=fg(t).filter(({agent:e})=>e!==r&&e!==i)
,s=D.value?.queues.filter(e=>e.unit===t)??[]
;return[...i===r?[]:[a(r,J(`assign.me`),``,{op:`pull`,...i&&{from:i}})],...o.map(e=>a(e.agent,_i(e),tn(e)||(e.state===`signed_out`?J(`invite.signedOut`):``),{op:`transfer`,agent:e.agent})),...s.map(({queue:e})=>a(e,N(e),J(`assign.queue`),{op:`transfer`,queue:e})),...(j(n)?.steps??[]).map(({step:e,title:t})=>a(e,t,J(`transfer.step`),{op:`transfer`,step:e}))]}
function u_({one:e,me:t}){let n=F(``)
,r=F(!1)
,i=on(n.value,r.value,e.facts.value.unit)
,a=e.facts.value.inbox?.assignee
,o=l_(e.facts.value,t)
,c=l(o,n.value).slice(0,c_)
;return u(f,{id:o_,class:`assign`,label:J(`assign.title`),text:a?s(a):J(`assign.go`),icon:an,worded:!0,onToggle:e=>{r.value=e,e||(n.value=``)
},children:[u(`input`,{class:`field`,"aria-label":J(`assign.find`),placeholder:J(`assign.find`),value:n.value,onInput:({currentTarget:e})=>n.value=e.value,onKeyDown:t=>{let[n]=l(o,t.currentTarget.value)
;t.key===`Enter`&&!t.isComposing&&n&&(t.preventDefault(),S(o_),e.request(n.request))
}}),c.map(({label:t,status:n,request:r})=>u(A,{bare:!0,onClick:()=>e.request(r),children:[u(`bdi`,{class:`cut`,children:t}),` `,u(`span`,{class:`soft small-text`,children:n})]},JSON.stringify(r))),c.length===0&&u(`p`,{class:`soft`,children:i})]})}
function d_({one:e,isServing:t}){return u(f,{label:J(`more.title`),icon:ui,children:[t&&u(A,{bare:!0,onClick:()=>e.model.thread.post({op:`close`}),children:J(`more.close`)}),u(A,{bare:!0,onClick:()=>e.leave(),children:J(t?`more.leave`:`more.leaveCoaching`)})]})}
function f_({desk:e}){let t=e.order.value.waiting.length
;return e.only?null:u(A,{bare:!0,small:!0,class:`back`,"aria-label":J(`sheet.back`,{count:t}),onClick:()=>e.choose(null,!1),children:[u(mi,{class:`back-arrow`}),t||``]})}
function p_({desk:e,one:t,onPerson:r}){let{phase:i,invitedAs:a,inbox:o,isClosed:s,data:l}=t.facts.value
,d=X(t.facts.value)
,{value:f}=t.model.events
,m=H(()=>l[`customer.subject`]||ho(f).text,[f])
,h={name:``,identifiers:[],channel:rs(f),forward:{model:t.model,subject:l[`customer.subject`]??``}}
;return u(`header`,{children:[u(f_,{desk:e}),u(`div`,{class:`grow`,children:[u(`h2`,{class:`cut`,dir:`auto`,children:t.name}),u(`p`,{class:`topic cut`,dir:`auto`,title:m,children:m})]}),u(`div`,{class:`actions`,children:[d&&!o&&w()&&u(A,{bare:!0,small:!0,icon:c,iconLabel:J(`invite.go`),title:J(`invite.long`),onClick:()=>t.dialog.value=`invite`}),d&&ao(D.value?.channels,h).length>0&&u(A,{bare:!0,small:!0,icon:fi,iconLabel:ga(`email.forward`),onClick:()=>e.newMessage.value=h}),d&&o&&p()&&sr(h.channel)?.kind===`email`&&u(A,{bare:!0,small:!0,icon:gr,iconLabel:Q(`merge`),title:Q(`merge.title`),onClick:()=>t.dialog.value=`merge`}),d&&o&&u(u_,{one:t,me:e.agent}),!o&&(d||i===`reading`&&!s&&W.value)&&u(s_,{one:t}),t.canPark&&u(dg,{one:t}),d&&o&&u(A,{bare:!0,small:!0,icon:n,"aria-label":J(`finish.spam`),onClick:()=>t.complete({spam:!0}),children:Q(`spam`)}),d&&u(hh,{one:t}),i===`open`&&a&&u(A,{small:!0,onClick:()=>t.leave(),children:J(`colleague.leave.${a}`)}),i===`open`&&!a&&!o&&u(d_,{one:t,isServing:d})]}),u(A,{small:!0,class:`fold`,icon:lt,iconLabel:J(`person.title`),onClick:r})]})}
function m_({one:e,past:t}){return u(G,{children:[u(`p`,{class:`notice quiet`,children:[u(`span`,{class:`grow`,children:J(`past.title`,{service:dt(t.service),day:ce(t.started)})}),u(A,{small:!0,onClick:()=>e.past.value=null,children:J(`past.back`)})]}),u(h_,{session:t.session,through:e.through},t.session)]})}
function h_({session:e,through:t}){let n=F(null)
,r=F(``)
;return B(()=>(tc(e,t).then(e=>n.value=e,e=>r.value=e instanceof cn?hr(e.details):String(e)),()=>n.peek()?.dispose()),[e]),n.value?u(go,{model:n.value,describe:ag,through:t}):u(`p`,{class:`roll waits`,role:`status`,children:r.value||J(`past.loads`)})}
var g_=5
,__=8e3
;function e1(e,t){let n=F(``)
,r=t.length>0?document.querySelector(`#write`):null
,i=r?.value===e.value?r.selectionStart:e.value.length
,a=n.value===e.value?void 0:e_(e.value.slice(0,i))
,o=a===void 0?[]:l(t_(a,t).map(e=>({...e,value:e.agent,label:e.nick||e.agent})),a).slice(0,g_)
,s=n=>{r&&n&&(r.setRangeText(`${pg(n,t)} `,i-(a?.length??0),i,`end`),e.value=r.value,c.moveTo(0))
}
,c=ue({id:`mentions`,count:o.length,picks:({key:e})=>e===`Enter`||e===`Tab`,onPick:e=>s(o[e]),onDismiss:()=>n.value=e.value})
;return{onKey:e=>o.length>0&&!e.isComposing&&!e.altKey&&c.onKey(e),suggestions:o.length>0&&u(`div`,{id:`mentions`,class:`menu choices`,role:`listbox`,"aria-label":J(`mention.title`),children:o.map((e,t)=>u(`div`,{...c.option(t),children:[u(`bdi`,{children:e.label}),` `,u(`span`,{class:`soft small-text`,children:e.agent})]},e.agent))}),list:c.activeId?{id:`mentions`,row:c.activeId}:void 0}}
function t1({one:{model:e},me:t}){let n=e instanceof ie?Object.entries(e.composing.value):[]
,r=new Set([...n.filter(([,e])=>I.value-e<__).map(([e])=>e),...[...e.typists.value.keys()].flatMap(t=>e.party(t)?.agent??[])])
;r.delete(t);
let i=[...r].map(e=>_(s(e))).join(`, `)
;return u(`div`,{"aria-live":`polite`,children:i&&u(`p`,{class:`notice replying`,children:J(`sheet.replying`,{names:i,count:r.size})})})}
var n1=e=>JSON.parse(e)
;function r1({name:e}){return u(`p`,{class:`row grow`,children:[u(re,{}),u(`span`,{class:`cut`,dir:`auto`,children:e})]})}
function i1({file:e}){return e.value?u(`div`,{class:`row attached`,children:[u(r1,{name:n1(e.value)[1]}),u(A,{bare:!0,small:!0,iconLabel:J(`responses.noFile`),icon:q,onClick:()=>e.value=``})]}):null}
var a1={choices:5,letters:24}
;function o1(e,t){if(e)return JSON.parse(e);let n=t.split(`
`).map(e=>e.trim()).filter(Boolean)
;if(n.length)return{type:n.length<=a1.choices&&n.every(e=>e.length<=a1.letters)?`quick_replies`:`list`,items:n.map((e,t)=>({id:String(t+1),title:e}))}}
function s1(e,t){return!t||![`quick_replies`,`list`].includes(t.type)||ss(e,t)!==e?e:`${e}
${ls(t.items.map(({title:e=``})=>e))}`}
function c1({shown:e,lines:t,isOpen:n}){let r=o1(e.value,t.value)
;return!r&&!n.value?null:u(`div`,{class:`beside`,children:[e.value&&r?u(as,{content:r}):u(`textarea`,{name:`choices`,class:`field`,dir:`auto`,rows:3,"aria-label":J(`choices.lines`),placeholder:J(`choices.lines`),value:t.value,ref:e=>{e&&!t.peek()&&e.focus()
},onInput:({currentTarget:e})=>{t.value=e.value
}}),u(A,{bare:!0,small:!0,iconLabel:J(`choices.drop`),icon:q,onClick:()=>{e.value=``,t.value=``,n.value=!1
}})]})}
var l1=e=>e.match(/(?:^|\n)\/([^\n/]*)$/)?.[1]??null
,u1=(e,t)=>e.replace(/\/[^\n/]*$/,()=>t)
,d1=class{constructor(e,t=``){this.found=U(null),this.at=U(0),this.typed=null,this.answer=Promise.resolve(),this.session=e,this.channel=t
}
look(e){e!==this.typed&&(this.typed=e,this.at.value=0,e===null?this.found.value=null:this.answer=this.ask(e))
}
async take(){return await this.answer,this.found.value?.[this.at.value]}
async ask(e){let{responses:t}=await P(`GET /v1/responses`,{query:{session:this.session,channel:this.channel,q:e}}).catch(()=>({responses:[]}))
;e===this.typed&&(this.found.value=t)
}
}
,f1=`responses`
;function p1(e,{text:t,shown:n,file:r,isOn:i},a=``){let o=H(()=>new d1(e,a),[e,a])
,s=i?l1(t.value):null
;B(()=>o.look(s),[o,s]);
let c=H(()=>{let e=!1
,i=!1
,a=async()=>{e=!0,o.look(l1(t.peek()));
let a=await o.take()
;a&&(t.value=u1(t.peek(),a.text),n.value=a.content?JSON.stringify(a.content):``,a.file&&(r.value=JSON.stringify([a.name,a.file]))),a&&i&&setTimeout(()=>document.querySelector(`#write`)?.form?.requestSubmit()),e=!1,i=!1
}
;return(t,n)=>{n&&e?i=!0:a()
}},[o,t,n,r,i])
,l=o.found.value?.length??0
,u=ue({id:f1,count:l,at:o.at,picks:os,onPick:c,followsPointer:!0})
;return{finder:o,list:u,onKey:e=>i&&l1(t.peek())!==null&&o.found.peek()?.length!==0&&u.onKey(e)}}
function m1({found:e,list:t,customer:n,channel:r}){let i=e[t.active]
;return u(`div`,{class:`responses`,children:[u(`div`,{id:f1,role:`listbox`,"aria-label":J(`responses.title`),class:`found`,children:[e.map((e,n)=>u(`div`,{class:`response`,...t.option(n),children:[u(`b`,{class:`cut`,dir:`auto`,children:e.shortcut??e.name}),u(`span`,{class:`cut soft`,dir:`auto`,children:e.text})]},e.name)),!e.length&&u(`p`,{class:`soft`,children:J(`responses.none`)})]}),i&&u(h1,{one:i,customer:n,channel:r})]})}
function h1({one:{text:e,content:t,file:n},customer:r,channel:i}){let a=i?.capabilities&&to(e,t,i.capabilities)
;return u(`div`,{class:`preview`,children:[u(`p`,{class:`small-text soft`,children:J(`responses.seen`,{name:r})}),!a&&u(`div`,{class:`message mine last`,children:u(`div`,{class:`what`,children:[u(cs,{text:t?ss(e,t):e,markdown:!i||i.kind===`email`}),t&&u(as,{content:t}),n&&u(r1,{name:n})]})}),i&&u(fa,{channel:i,text:e,content:t,hasFile:!!n}),u(`p`,{class:`small-text soft how`,children:[u(`kbd`,{children:`↑`}),` `,u(`kbd`,{children:`↓`}),` `,J(`commands.choose`),` `,u(`kbd`,{children:`Enter`}),` `,J(`responses.take`)]})]})}
var g1=/!\[([^\]\n]*)\]\(file:(\d+)\)/g
,_1=(e,t)=>e.replace(g1,(e,n,r)=>t(Number(r))?`![${n}](file:${t(Number(r))})`:``)
,e0=class{constructor(e,t,n=`all`){let r=n=>ir(e,`${t}.${n}`)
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
addFiles(e){this.listed.value=_n([...this.files,...e.map(fn)])
}
removeFile(e){this.listed.value=_n(this.files.filter((t,n)=>n!==e)),this.text.value=_1(this.text.value,t=>t===e+1?0:t>e?t-1:t),mr()
}
takeFiles(){let{files:e}=this
;return this.listed.value=``,e}
clear(){for(let e
 of[this.text,this.listed,this.file,this.chosen,this.attempt])e.value=``
}
restore([e=``,t=``,n=``,r=``]){let i=hi(t)
;this.text.value=[e,_1(this.text.value,e=>e+i.length)].filter(Boolean).join(`
`),this.listed.value=_n([...i,...this.files]),this.file.value||=n,this.chosen.value||=r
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
;if(!i.value)return;let{deliveries:a}=mo(t).value
,o=t.events.value.filter(({seq:n,by:r,by_staff:i})=>a.has(n)&&(i===e.agent||t.isMine(r)))
,s=JSON.parse(i.value).filter(({after:n,scope:r,parts:i})=>{let[s,...c]=o.filter(({seq:e})=>e>n)
,{status:l=`sending`,reason:u}=a.get(s?.seq??0)??{}
;if(l!==`skipped`||u!==`cancelled`)return[`sending`,`retrying`].includes(l)&&!e.facts.value.isClosed;(r?new e0(e.store,r):e.written(`all`)).restore(i),e.to.value=`all`,r&&(e.trouble.value=J(`write.forwardUndone`));
let d=s&&`envelope`in s?[]:c.slice(0,hi(i[1]??``).length+ +!!i[2])
;for(let{seq:e}
of d)a.get(e)?.status===`sending`&&t.thread.post({op:`retract`,seq:e});
return!1})
,c=i.value
;i.value=s.length?JSON.stringify(s):``,i.value!==c&&mr()
}
var i0=(e,t)=>e.facts.peek().inbox?{unless_answered:!0,after:t}:void 0
,a0=({facts:e})=>e.value.inbox?e.value.channel:``
;function o0({model:e,facts:t}){let n=e.outbox.value.flatMap(({frame:e,state:t})=>e.op===`data`&&t!==`refused`?e.set?.[`staff.email_cc`]??[]:[])
;return ro(n.at(-1)??t.value.data[`staff.email_cc`]).filter(ha)}
async function s0(e,t){let n=t.channel?.kind===`email`?await c0(e,t):null
;(n??await l0(e,t))&&t.next&&!n&&e.finishAfterReply(t.next,t.after)
}
async function c0(e,t){if(e.draft(`all`).value=t.text,e.isSending.peek())return!1;e.isSending.value=!0;
try{return await(await M(async()=>{let{sendWholeReply:e}=await import(`./email-email.js`)
;return{sendWholeReply:e}},__vite__mapDeps([9,1,2,4,5,6,7,10,11]),import.meta.url)).sendWholeReply(e,t)}finally{e.isSending.value=!1
}}
async function l0(e,{text:t,channel:n,after:r}){let[i,a,o]=[e.draft(`quote`).value,e.written(`all`),i0(e,r)]
,s=a.files.length>0
,c={after:e.lastShown,parts:a.parts}
,l=o1(e.draft(`content`).value,e.draft(`choices`).value)
,u=n?.kind===`email`&&n.cc?{cc:o0(e)}:{}
,d={audience:`all`,...i&&{reply_to:Number(i)},...o,...u,...l&&{content:l}}
,f=s1(t,l).trimStart()&&e.model.send(s1(t,l),d)
;for(let t
 of[`all`,`began`,`quote`,`content`,`choices`])e.draft(t).value=``;
let p=(await Promise.all([u0(e,a,`all`,o),d0(e,f)])).every(Boolean)
;return p&&n?.kind===`email`&&n0(e,c),s&&mr(),p}
async function u0(e,t,n=`all`,r){n===`all`&&t.file.value&&(e.model.files?.addFromResponse(...n1(t.file.value),r),t.file.value=``);
let i=t.takeFiles()
,a=await Promise.all(i.map(oi))
,o=i.find((e,t)=>!a[t])
;return o&&(e.trouble.value=J(`write.lostFile`,{file:_(o.name)})),e.model.files?.add(a.filter(e=>!!e),n,r),await d0(e,``)&&!o}
function d0({model:e},t){let n=()=>e.thread.outbox.find(({frame:e})=>e.id===t)
,r=n()
;return new Promise(t=>{let i=L(()=>{e.outbox.value;
let[a,o]=[n(),e.files?.uploads.value??[]]
,s=!a&&!!r&&!r.tried||a?.state===`refused`||o.some(({error:e})=>e)
;!s&&(a||o.length>0)||(queueMicrotask(()=>i()),t(!s))
})
})}
function f0({desk:e,one:t,name:n,channel:r}){let{audience:i,inbox:a,unit:o,service:c,phase:l}=t.facts.value
,d=l!==`open`
,f=d||i!==`all`
,p=f?`staff`:t.to.value
,m=p===`staff`
,h=r?.kind===`email`&&!m
,g=h&&t.isSending.value
,v=_(n)
,y=F(!1)
,x=t.draft(p)
,[S,C,ee]=[t.draft(`content`),t.draft(`choices`),t.draft(`file`)]
,{finder:te,list:ne,onKey:ie}=p1(t.session,{text:x,shown:S,file:ee,isOn:!m})
,w=te.found.value
,ae=t.draft(`quote`)
,oe=t.written(p)
,{files:se}=oe
,ce=co(r)
,T=m?null:ce
,E=r?.templates.length&&!m?()=>t.dialog.value=`template`:void 0
,D=m?void 0:o1(S.value,C.value)
,O=t.canPark&&!m&&!T
,le=!!a&&O
,ue=m&&(a||j(c)?.inbox)
;aa(e=>ue?[``,..._g(x.value,e)]:[],o);
let de=ue?fg(o).filter(({agent:t})=>t!==e.agent):[]
,fe=e1(x,de)
,pe=hg(x.value,de).map(s).join(`, `)
,me=rn(null)
,he=e=>{me.current=e,document.querySelector(`#write`)?.form?.requestSubmit(),me.current=null
}
,ge=function(e){let t=e.draft(`began`)
,n=e.draft(`all`).value.trim()!==``||e.written(`all`).files.length>0
;return ti(()=>{t.value=n?t.value||String(e.lastShown):``
}),()=>Math.min(Number(t.value)||1/0,e.lastShown)}(t)
,_e=H(ge,[t.dialog.value])
;ti(()=>{e.wantsToWrite&&document.getElementById(`write`)?.focus()
},[]);
let et=e=>{if(t.fresh.value=void 0,t.trouble.value=``,y.value=!1,!m)return void s0(t,{text:e,channel:r,after:ge(),next:me.current});let n=hg(e,de)
;e&&(a||d||n.length>0)?t.model.thread.post({op:`note`,text:e,mentions:n}):e&&t.model.send(e,{audience:p}),se.length&&u0(t,oe,p).then(mr)
}
;return ti(()=>{f&&(t.to.value=t.draft(`staff`).value?`staff`:`all`)
},[f,x.value]),u(`div`,{class:`writes`,children:[T&&u(eo,{obstacle:T,onTemplate:E}),t.hasModel&&!w&&!d&&u(tf,{one:t,onSend:m||T?void 0:et}),w&&u(m1,{found:w,list:ne,customer:v,channel:r}),u(t1,{one:t,me:e.agent}),fe.suggestions,u(ac,{id:`write`,class:m?`whispers`:``,draft:x,onKey:e=>{if(fe.onKey(e)||ie(e)||h&&!e.altKey&&!e.ctrlKey&&!e.metaKey)return!0;if(os(e)&&(T||e.target.form?.reportValidity()===!1))return e.preventDefault(),!0;let t=e.isComposing?void 0:nl(e)?.name
;return!(t===`sendAndPark`&&O)&&!(t===`sendAndComplete`&&le)?!1:(e.preventDefault(),he(t===`sendAndPark`?`park`:`conclude`),!0)},list:ne.activeId?{id:f1,row:ne.activeId}:fe.list,disabled:T===`optedOut`,hint:m?J(de.length?`mention.hint`:`write.whisperHint`):h&&!lp()?ga(`email.hint`):b(`write.hint`),hasFiles:se.length>0,readOnly:g,onSend:et,onTyping:n=>{m||e.socket.send({op:`typing`,session:t.session,on:n})
},before:u(G,{children:[u(`div`,{class:`row`,children:[u(`fieldset`,{class:`switch`,children:[u(`legend`,{class:`unseen`,children:J(`write.to`)}),!f&&u(p0,{one:t,to:`all`,label:J(`write.toCustomer`,{name:v})}),u(p0,{one:t,to:`staff`,label:J(`write.toColleagues`),isOnly:f})]}),u(`span`,{class:`grow`}),m&&u(`span`,{class:`small-text soft cut`,children:pe?J(`mention.notifies`,{names:pe}):J(`write.unseen`,{name:v})})]}),!m&&u(ma,{model:t.model,channel:r,data:t.facts.value.data,children:r?.cc&&u(sf,{one:t})}),ae.value&&!m&&u(`div`,{class:`row quoting`,children:[u(oo,{model:t.model,seq:Number(ae.value)}),u(A,{bare:!0,small:!0,icon:q,iconLabel:ga(`quote.drop`),onClick:()=>ae.value=``})]})]}),after:u(G,{children:[!m&&u(c1,{shown:S,lines:C,isOpen:y}),!m&&u(i1,{file:ee}),h?u(af,{draft:oe,channel:a0(t),model:t.model,isReply:!0,isSending:g,onRemove:()=>t.trouble.value=``}):u(sc,{files:se,onRemove:e=>oe.removeFile(e)}),u(ta,{text:t.trouble.value}),r&&!m&&!h&&!T&&u(G,{children:[u(fa,{channel:r,text:x.value,content:D,hasFile:ee.value!==``||se.length>0}),u(po,{channel:r,text:x.value,content:D})]}),u(`div`,{class:`row tools`,children:[!T&&!d&&!h&&u(fs,{model:t.model,onFiles:e=>{oe.addFiles(e),document.getElementById(`write`)?.focus()
},low:!0}),!m&&!h&&T!==`optedOut`&&u(G,{children:[u(A,{bare:!0,small:!0,icon:ai,iconLabel:J(`responses.open`),onClick:()=>{w||(x.value+=x.value?`
/`:`/`),document.getElementById(`write`)?.focus()
}}),u(A,{bare:!0,small:!0,iconLabel:J(`choices.open`),icon:mn,"aria-pressed":y.value,onClick:()=>y.value=!y.value})]}),E&&!T&&u(A,{bare:!0,small:!0,icon:re,iconLabel:ga(`template.title`),onClick:E}),u(`span`,{class:`grow small-text soft cut key-hint`,children:!f&&!O&&!T&&J(m?`write.back`:`write.how`,{key:Y(`whisper`)})}),O&&u(A,{bare:!0,small:!0,class:`send-and-park`,title:Y(`sendAndPark`),onClick:()=>he(`park`),children:u(`span`,{class:`cut`,children:J(`park.send`)})}),le&&u(A,{bare:!0,small:!0,class:`send-and-park`,title:Y(`sendAndComplete`),onClick:()=>he(`conclude`),children:u(`span`,{class:`cut`,children:J(`finish.send`)})}),u(A,{type:`submit`,primary:!0,small:!0,class:`send`,disabled:T!==null,children:[m?J(`write.whisper`):b(g?`talk.sending`:`write.send`),` `,u(gn,{mirror:!0})]})]})]})}),r&&t.dialog.value===`template`&&u(pa,{templates:r.templates,onSend:e=>t.model.thread.post({op:`send`,...e,...i0(t,_e)}),onClose:()=>t.dialog.value=null})]})}
function p0({one:e,to:t,label:n,isOnly:r}){return u(`label`,{children:[u(`input`,{type:`radio`,name:`audience`,value:t,checked:r||e.to.value===t,onChange:()=>e.to.value=t}),t===`staff`&&u(li,{size:`small`}),u(`span`,{class:`cut`,children:n})]})}
var m0={transfer:`transfer.go`,conclude:`finish.go`,leave:`more.leave`,close:`more.close`,pull:`assign.me`,accept:`offer.accept`,consult:`invite.go`,end_consult:`colleague.remove`,park:`park.go`,tags:`tags.title`}
,h0=(e,{frame:t})=>t.op===`consult`||t.op===`transfer`?sm(e):hr(e)
;function g0(e){let t=m0[e.frame.op]
;return ts(e)??(t?J(t):e.frame.op)}
var _0=`conversation-tags`
;function ev({desk:e,one:t,onPerson:n}){let{model:r}=t
,{service:a,queue:o,phase:s,thread:c,audience:l,data:d,wasMentioned:f,isClosed:p}=t.facts.value
,m=_o(r)
;nv(t);
let h=s===`open`&&l===`all`
,g=e=>{t.to.value=`all`,t.draft(`quote`).value=String(e),document.getElementById(`write`)?.focus()
}
,{name:_}=t
,v=X(t.facts.value)
,y=v&&t.facts.value.inbox?.reply_due
,b=()=>t.dialog.value=null
,x=$.value===`all`&&!e.isActive(t.session)&&i.value.q
,S=[a&&dt(a),o&&N(o)].filter((e,t,n)=>e&&n.indexOf(e)===t)
;return u(`section`,{class:`sheet`,"aria-label":J(`sheet.title`,{name:_}),children:[u(p_,{desk:e,one:t,onPerson:n}),u(`div`,{class:`about`,children:[u(es,{channel:t.facts.value.channel}),m?.kind===`email`&&u(`bdi`,{class:`address cut`,children:io(m.address)}),d[`system.spam_suspected`]&&u(`b`,{class:`suspected`,title:ga(`email.spamWhy`),children:ga(`email.spam`)}),oe(d)&&u(`span`,{class:`left-message`,children:J(`sheet.leftMessage`)}),u(`span`,{class:`soft cut`,children:S.join(`, `)}),u(rv,{desk:e,one:t}),u(`span`,{class:`grow`}),y&&u(`span`,{class:`soft`,children:J(`sheet.replyDue`,{due:O(y)})})]}),x&&u(tp,{one:t,q:x}),c&&u(um,{one:t,thread:c}),t.past.value?u(m_,{one:t,past:t.past.value}):u(go,{model:r,describe:s===`reading`?nc:ag,canWrite:h||!!t.facts.value.completing,onQuote:h&&m?.capabilities?.quotes?g:void 0,Below:t.hasModel?rf:void 0,unread:t.fresh.value,pinned:t.pinned.value,through:t.through,children:[u(ms,{model:r}),u(ds,{model:r,explain:h0,describeWrite:g0,onEdit:(e,n)=>t.writeAgain(e,n),actions:e=>u(av,{one:t,entry:e})}),u(ic,{model:r,explain:hr})]}),u(ov,{desk:e,one:t}),s!==`open`&&u(eg,{desk:e,one:t}),(s===`open`||f&&!p)&&u(tv,{desk:e,one:t,channel:m}),s===`done`&&t.isHeld&&u(_h,{one:t}),v&&t.dialog.value===`invite`&&u(_d,{one:t,onClose:b}),v&&t.dialog.value===`park`&&u(uf,{one:t,onClose:b}),v&&m&&t.dialog.value===`merge`&&u(hf,{desk:e,one:t,address:m.address,onClose:b}),t.dialog.value===`routing`&&u(gf,{session:t.session,name:_,onClose:b})]})}
function tv({desk:e,one:t,channel:n}){let r=(sr(t.facts.value.channel)?.kind??`email`)===`email`
;return n===void 0&&r?u(`p`,{class:`done`,children:Q(`loading`)}):u(f0,{desk:e,one:t,name:t.name,channel:n??null})}
function nv(e){let{last:t,customer:n,inbox:r,channel:i}=e.facts.value
,a=(r||i)&&t?.by===n?t.seq:0
;B(()=>{let t=requestAnimationFrame(()=>{let t=document.querySelector(`.sheet .log [data-seq="${a}"]`)
,n=t?.closest(`.roll`)
;!t||!n||e.pinned.peek()||t.clientHeight<n.clientHeight/2||t.getBoundingClientRect().top>=n.getBoundingClientRect().top||(n.dispatchEvent(new Event(`scroll`)),t.scrollIntoView(),n.dispatchEvent(new Event(`scroll`)))
})
;return()=>cancelAnimationFrame(t)},[a])
}
function rv({desk:e,one:t}){let{tags:n,unit:r,phase:i,isClosed:a,completing:o}=t.facts.value
,s=i===`open`||i===`wrap-up`||!!o
;return u(rc,{id:_0,label:J(`tags.title`),addLabel:J(`tags.add`),tags:n,available:ur(r),onChange:s?e=>t.request({op:`tags`,...e}):a&&p()?n=>R(`POST /v1/sessions/{session}/tags`,{path:{session:t.session},body:{id:K(),...n}}).then(()=>t.readLateEvents()).catch(t=>e.trouble.value=pn(t)):void 0})}
var iv=[410,413,422]
;function av({one:e,entry:t}){let{state:n,tried:r,frame:i,refusal:a}=t
;return i.op===`send`?n===`refused`&&!iv.includes(a?.status??0)?u(A,{small:!0,onClick:()=>e.model.resend(t),children:J(a?.code===`already_answered`?`pending.anyway`:`pending.again`)}):n!==`sending`||r?null:u(A,{bare:!0,small:!0,onClick:()=>e.writeAgain(e.model.withdraw(t),t),children:J(`pending.back`)}):null}
function ov({desk:e,one:t}){let{closesAt:n,phase:r,here:i,customer:o,email:s,inbox:c,parked:l}=t.facts.value
,d=n?Math.max(0,(Date.parse(n)-I.value)/1e3):0
;return di.value?r===`open`?c&&l?u(`p`,{class:`notice quiet`,children:[u(`span`,{class:`grow`,children:J(`done.parked`,{due:O(l.due)})}),u(A,{bare:!0,small:!0,onClick:()=>void e.pull(t.session,c.assignee),children:J(`workbin.resume`)}),u(ig,{desk:e,one:t})]}):cl(t.facts.value)?u(`p`,{class:`notice quiet`,children:[u(`span`,{class:`grow`,children:[u(`b`,{children:[Q(`withBot`),`.`]}),` `,Q(`withBot.hint`)]}),u(A,{bare:!0,small:!0,onClick:()=>void e.pull(t.session,null),children:Q(`takeOver`)})]}):ll(t.facts.value)?u(`p`,{class:`notice overdue`,children:[u(a,{}),J(`sheet.overdue`,{name:_(t.name)})]}):n?u(`p`,{class:`notice`,children:J(`sheet.closes`,{time:un(d)})}):i.get(o)?.away?u(`p`,{class:`notice quiet`,children:[u(s?fi:li,{}),J(s?`sheet.awayEmail`:`sheet.away`,{name:_(t.name),email:_(s?.address??``)})]}):null:null:u(`p`,{class:`notice`,role:`status`,children:[u(ar,{}),u(`span`,{children:[u(`b`,{children:J(`lost.since`,{time:cr(pi.value)})}),` `,J(`lost.writeOn`)]})]})}
function sv(e){let{value:t}=e.facts
,n=X(t)&&w()&&!t.inbox
,r=(t.phase===`open`||t.phase===`wrap-up`)&&ur(t.unit).length>0
,i=n?t.consults.filter(({agent:e})=>e):[]
;return[n&&{label:J(`invite.long`),icon:c,key:`invite`,run:()=>e.dialog.value=`invite`},e.canPark&&{label:J(`park.long`),icon:ca,key:`park`,run:()=>e.dialog.value=`park`},r&&{label:J(`tags.add`),icon:nn,key:`tag`,run:()=>S(`conversation-tags`)},...i.flatMap(t=>md(e,t)).map(({label:e,run:t})=>({label:e,run:t,icon:an}))].filter(e=>e!==!1).map(e=>({...e,group:`here`}))}
function cv(e){let t={name:``,identifiers:[]}
;return!w()||ao(D.value?.channels,t).length===0?[]:[{group:`others`,label:ga(`new.title`),icon:T,run:()=>e.newMessage.value=t}]}
var lv=[`break`,`lunch`,`after call work`,`training`]
;function uv(e){let t={break:`reason.break`,lunch:`reason.lunch`,"after call work":`reason.after`,training:`reason.training`,no_answer:`reason.noAnswer`}
;return Object.hasOwn(t,e)?J(t[e]):e}
var dv=()=>D.value?.reasons.length?D.value.reasons:lv
;function fv({desk:e,onCommands:t}){let{value:n}=e.own
,{value:r}=e.wanted
,i=n?.state===`ready`
,a=e.socket.state.value===`connected`&&!r
,o=(r??n?.state)===`ready`?J(`own.ready`):J(`own.notReady`)
,s=!i&&n?.reason&&!r?`: ${uv(n.reason)}`:``
,c=C()?me(e.agent):void 0
,l=c?tn(c):``
,d=!i&&l||`${o}${s}`
,m=F(!1)
,h=F(!1)
;return u(`header`,{children:[u(`span`,{class:`own`,children:[u(A,{id:`ready`,small:!0,"aria-pressed":i,title:J(i?`own.rest`:`own.go`),onClick:()=>{fd(),e.go(i?`not_ready`:`ready`)
},children:[u(`span`,{class:`dot ${i&&a?`on`:``}`}),u(`span`,{class:`cut`,children:a||!n?u(`b`,{children:d}):J(`own.unsure`,{state:d})})]}),u(f,{label:J(`own.menu`),icon:x,children:[u(A,{bare:!0,onClick:()=>void e.go(`ready`),children:J(`own.ready`)}),dv().map(t=>u(A,{bare:!0,onClick:()=>void e.go(`not_ready`,t),children:[J(`own.notReady`),`: `,uv(t)]},t)),c&&u(A,{bare:!0,onClick:()=>m.value=!0,children:l||J(`away.go`)}),p()&&u(A,{bare:!0,onClick:()=>h.value=!0,children:J(`own.notifications`)})]})]}),m.value&&u(df,{agent:e.agent,onClose:()=>m.value=!1}),h.value&&u(sp,{onClose:()=>h.value=!1}),u(`span`,{class:`grow`}),cv(e).map(({label:e,run:t})=>u(A,{bare:!0,small:!0,icon:pt,iconLabel:J(`list.compose`),onClick:t},e)),u(A,{bare:!0,small:!0,class:`commands`,icon:dn,onClick:t,children:[u(`span`,{class:`unseen`,children:J(`commands.title`)}),u(`kbd`,{children:Y(`commands`)})]})]})}
function pv({desk:e}){let{state:t,reason:n}=e.own.value??{}
;return t!==`not_ready`||n!==`no_answer`?null:u(`div`,{class:`no-answer`,role:`alert`,children:[u(`p`,{children:J(`own.noAnswer`)}),u(A,{small:!0,disabled:e.wanted.value!==null,onClick:()=>void e.go(`ready`),children:J(`own.go`)})]})}
var mv=()=>document.getElementById(`write`)?.focus()
;function hv(e,t){return[...gv(e,t),..._v(e,t),...ey(e),...cv(e),...function(e){let t=e.lists.assigned.value.filter(({status:e})=>e===`parked`)
,n=(t,n)=>({session:r,nick:i})=>({group:`others`,label:J(t,{name:E(i,r)}),icon:n,run:()=>void e.pull(r)})
;return[...t.map(n(`workbin.resumeWhom`,ca)),...hp(e).map(n(`pull.takeWhom`,tt))]}(e)]}
function gv(e,t){let{value:r}=e.current
;if(!r)return[];let{phase:i,inbox:a}=r.facts.value
,o=X(r.facts.value)
;return[o&&{group:`here`,label:J(a?`assign.title`:`transfer.long`),icon:ea,key:`transfer`,run:()=>S(`transfer`)},o&&{group:`here`,label:J(`write.toColleagues`),icon:li,key:`whisper`,run:()=>function(e){let{value:t}=e.current
;t&&(t.to.value=t.to.value===`staff`?`all`:`staff`),mv()
}(e)},(o||i===`wrap-up`)&&{group:`here`,label:J(`finish.long`),icon:m,key:`finish`,run:ty},...sv(r),o&&!!a&&{group:`here`,label:J(`finish.spam`),icon:n,run:()=>r.complete({spam:!0})},o&&!a&&{group:`here`,label:J(`more.close`),icon:q,run:()=>r.model.thread.post({op:`close`})},i===`open`&&!a&&{group:`here`,label:J(o?`more.leave`:`more.leaveCoaching`),icon:fe,run:()=>r.leave()},{group:`here`,label:J(`person.long`),icon:sn,key:`person`,run:()=>t.showPerson()},i===`done`&&{group:`here`,label:J(`done.close`),icon:q,run:()=>e.close(r.session)}].filter(e=>e!==!1)}
function _v(e,t){let[n]=e.offers.value
,r=n?E(n.nick,n.session):``
;return[n!==void 0&&{group:`self`,label:J(`offer.acceptWhom`,{name:r}),icon:m,key:`accept`,run:()=>e.accept(n)},n!==void 0&&{group:`self`,label:J(`offer.declineWhom`,{name:r}),icon:q,key:`decline`,run:()=>e.decline(n)},{group:`self`,label:J(`own.toggle`),icon:tt,key:`ready`,run:()=>function(e){e.go(e.own.value?.state===`ready`?`not_ready`:`ready`)
}(e)},...dv().map(t=>({group:`self`,label:`${J(`own.notReady`)}: ${uv(t)}`,icon:tt,run:()=>void e.go(`not_ready`,t)})),...Object.keys(ud).filter(e=>e!==dd.value).map(e=>({group:`self`,label:J(`sound.${e}`),icon:dr,run:()=>function(e){dd.value=e,ld.set(`loudness`,e),ed(ud[e])
}(e)})),{group:`self`,label:J(`keys.title`),icon:mn,key:`keys`,run:t.showKeys},{group:`self`,label:J(`own.signOut`),icon:gn,run:()=>void ni()}].filter(e=>e!==!1)}
function ey(e){let t=t=>()=>{let n=e.lists.near(t)
;n&&e.choose(n)
}
,n=e.held.value.map(t=>{let{last:n}=t.facts.value
,r=n?`, ${n.text.slice(0,60)}`:``
;return{group:`others`,label:`${t.name}${r}`,icon:ra,run:()=>e.choose(t.session)}})
;return[{group:`others`,label:J(`keys.next`),icon:x,key:`next`,run:t(1)},{group:`others`,label:J(`keys.previous`),icon:oa,key:`previous`,run:t(-1)},...n,...e.lists.assigned.value.map(({session:t,nick:n,subject:r})=>({group:`others`,label:[E(n,t),r].filter(Boolean).join(`, `),icon:ra,run:()=>e.choose(t)})),...cp.map(e=>({group:`others`,label:Q(`view.go`,{name:Q(`view.${e}`)}),icon:mn,run:()=>k(up(e),{step:!0})}))]}
function ty(){let e=document.getElementById(ph)
;e?.contains(document.activeElement)?gh():e?.checkVisibility()?e.querySelector(`input`)?.focus():S(mh)
}
function ny({name:e,nth:t},n,r){let i={commands:r.showCommands,write:mv,part:ry}
;if(i[e])return i[e](),!0;if(e===`nth`&&t){let e=n.lists.near(t,!0)
;return e&&n.choose(e),e!==void 0}let a=hv(n,r).find(({key:t})=>t===e)
;return a?.run(),a!==void 0}
function ry(){let e=[document.querySelector(`.line.here`)?`.line.here`:`#ready`,`.roll`,`#write`,`.side button, .side input`].map(e=>document.querySelector(e)).filter(e=>e?.checkVisibility())
;e[(e.findIndex(e=>e?.closest(`aside, .roll, .composer`)?.contains(document.activeElement))+1)%e.length]?.focus()
}
function iy({desk:e}){return e.trouble.value?u(`p`,{class:`toast`,role:`alert`,children:[e.trouble.value,u(A,{bare:!0,small:!0,icon:q,iconLabel:J(`trouble.close`),onClick:()=>e.trouble.value=``})]}):null}
function ay({one:e}){let{nick:t,contact:n,data:r}=e.facts.value
,{name:i}=e
,a=Object.entries(n).filter(([e,n])=>e!==`name`||n!==t)
;return u(`section`,{class:`contact-section`,children:[u(`div`,{class:`row who`,children:[u(ia,{name:i,class:`big`}),u(`div`,{class:`grow`,children:[u(`h2`,{dir:`auto`,children:i}),u(oy,{facts:e.facts.value})]})]}),u(`dl`,{class:`facts`,children:[...a,...Object.entries(r)].map(([e,t])=>u(fc,{name:e,value:t},e))})]})}
function oy({facts:{identity:e,link:t}}){let n=e!==``||t?.verified
;return u(`p`,{class:`small-text soft row`,children:[n?u(nt,{size:`small`,class:`proved`}):u(sn,{size:`small`}),u(`span`,{class:`cut`,children:e?J(`person.proved`,{identity:_(e)}):J(n?`person.verified`:`person.said`)})]})}
function sy({desk:e,one:t}){let{link:n,nick:r,unit:i,contact:a,data:o,phase:c,channel:l,invitedAs:d,isClosed:f,inbox:p}=t.facts.value
,{session:m}=t
,h=t.through!==``
,g=h||!W.value?m:``
,_=cc(n?.contact_id??m,g,`${n?.seq} ${p?.assignee} ${c===`reading`}`)
,v=n?.previous
,{value:y}=_.profile.data
,b=l!==``&&!y&&!!_.profile.problem.value
,{data:x}=si(async()=>b?so(m):null,`${m} ${b}`)
,S=x.value?.address
,C=S?[{kind:`channel`,scope:l,value:S,verified:!1}]:[]
,ee={name:y?.attributes.name??r,identifiers:y?.identifiers??C,channel:l}
;return u(dc,{contact:_,conversation:{session:m,name:t.name,unit:i,attributes:a,revision:JSON.stringify([n?.seq,_.profile.data.value?.version,o])},status:u(oy,{facts:t.facts.value}),actions:u(lo,{recipient:ee,onOpen:t=>e.newMessage.value=t}),rareActions:!d&&(c!==`reading`||W.value)&&u(no,{session:m,name:t.name,isOnChannel:l!==``,revision:f}),readOnly:!h&&!W.value,selected:t.past.value?.session,onOpen:n=>{g?t.past.value=n:e.choose(n.session)
},children:[S&&u(fc,{name:`channel`,value:io(S)}),Object.entries(o).map(([e,t])=>u(fc,{name:e,value:t},e)),v&&u(uc,{label:J(`person.previous`),children:[s(v.agent),`, `,ae(v.at)]})]})}
function cy({one:e}){let{here:t,me:n,consults:r}=e.facts.value
,i=[...t.values()].filter(({role:e})=>e!==`flow`)
;if(i.length===0)return null;let a=({role:t,nick:n})=>t===`customer`?E(n,e.session):n??``
;return u(`section`,{children:[u(`h2`,{children:J(`people.title`)}),u(`ul`,{class:`people`,children:[i.map(t=>u(`li`,{class:ly(t)?`unseen-by-customer`:``,children:[u(ia,{name:a(t),highlighted:t.party===n,...t.role===`bot`?{icon:lr}:{}}),u(`span`,{class:`grow cut`,dir:`auto`,children:t.party===n?J(`people.you`):a(t)}),u(`span`,{class:`small-text soft`,children:uy(t,e)}),X(e.facts.value)&&r.filter(({agent:e})=>e===t.agent).map(t=>u(hd,{one:e,consult:t},t.consult))]},t.party)),r.filter(({agent:e})=>!e).map(t=>u(gd,{one:e,consult:t},`invitation ${t.consult}`))]})]})}
var ly=({audience:e=`all`})=>e!==`all`
;function uy(e,t){if(e.away)return J(`people.away`);if(t.model.typists.value.has(e.party))return J(`people.writes`);let n=t.facts.value.consults.find(({agent:t})=>t===e.agent)
;return n?J(`people.${n.mode}`):e.audience===`supervisors`?J(`people.watches`):ly(e)?J(`people.coaches`):e.role===`customer`?ec(t.model):e.party===t.facts.value.me?J(`people.youAnswer`):J(e.role===`bot`?`people.bot`:`people.answers`)}
function dy({desk:e,one:t,isOpen:n,onClose:r}){let{phase:i,isClosed:a,service:o}=t.facts.value
;return u(`aside`,{tabIndex:0,class:`side ${n?`open`:``}`,"aria-label":J(`person.title`),children:[u(A,{bare:!0,small:!0,class:`fold`,icon:q,iconLabel:J(`person.close`),onClick:r}),w()&&i!==`taking`&&o?u(sy,{desk:e,one:t}):u(G,{children:[u(ay,{one:t}),!w()&&u(ip,{one:t},t.session)]}),i===`open`&&j(o)?.assist&&u(ef,{one:t}),!a&&u(cy,{one:t}),(!e.isActive(t.session)||$.value===`all`)&&!e.only&&u(np,{one:t})]})}
var fy=()=>new URLSearchParams(location.hash.slice(1)).get(`session`)?.trim().toLowerCase()||null
,py=U(fy())
;addEventListener(`hashchange`,()=>py.value=fy());
function my({desk:e,session:t}){B(()=>or(()=>e.socket.lastReceivedAt),[e]);
let n=F(!1)
,{value:r}=e.current
,i=e.offers.value.find(e=>e.session===t)
;return u(`div`,{class:`staff desk embedded`,children:[u(`main`,{children:[r&&!i?u(`div`,{class:`panel`,"data-phase":r.facts.value.phase,"data-session":t,children:[u(ev,{desk:e,one:r,onPerson:()=>n.value=!n.value}),u(dy,{desk:e,one:r,isOpen:n.value,onClose:()=>n.value=!1})]}):u(`section`,{class:`sheet wide`,"aria-label":J(`empty.title`),children:u(`div`,{class:`empty`,children:i?u(`ul`,{"aria-label":J(`offer.title`),children:u(al,{offer:i,rings:!0,onAccept:()=>e.accept(i),onDecline:()=>e.decline(i)})}):u(`p`,{role:`status`,children:J(`embedded.notYours`)})})}),u(iy,{desk:e})]}),e.newMessage.value&&u(of,{desk:e,recipient:e.newMessage.value}),u(`footer`,{class:`status ${di.value?``:`lost`}`,children:[u(`h1`,{class:`unseen`,children:`Holdfast`}),u(`span`,{class:`grow`}),u(gt,{state:e.socket.state.value})]})]})}
var hy=5e3
,gy=6e4
,_y=[`pointermove`,`pointerdown`,`keydown`,`focus`]
,e2=Date.now()
;for(let e
 of _y)addEventListener(e,()=>e2=Date.now());
var t2=()=>!document.hidden&&Date.now()-e2<gy
;function n2(e,t){e2=Date.now();
let n=!1
,r=()=>{(n=!t2())||e()
}
,i=()=>{n&&r()
}
,a=setInterval(r,t)
;for(let e
 of _y)addEventListener(e,i);
return()=>{clearInterval(a);
for(let e
 of _y)removeEventListener(e,i)
}}
var r2=50
,i2=20
;async function a2(e,t,n){let r={entries:[],cursor:``,partial:!1}
;for(let i=0
,a=0
;i<t&&a<t*i2;a+=1){let t=await P(`GET /v1/inbox`,{query:{...e,cursor:r.cursor,limit:r2}}).catch(e=>{if(!(e instanceof cn&&e.details.field===`view`))throw e})
;if(!t||(r.entries.push(...t.entries),r.partial||=t.partial,r.cursor=t.cursor??``,!r.cursor))break;n.filter&&(n.notBefore+=hy),i+=n.filter?t.entries.filter(n.filter).length/r2:Math.sign(t.entries.length)
}return r}
var o2=class extends gi{constructor(e,n=1){let r=n
,i={notBefore:0}
;super(()=>(i.notBefore=Date.now(),Promise.all(e.map(e=>a2(e,r,i))))),this.entries=t(()=>this.data.value?.flatMap(({entries:e})=>e)??[]),this.scan=i,this.showMore=()=>{r+=1,this.load()
}
}
}
,s2=[`waiting`,`answered`,`filing`,`finished`]
;function c2({phase:e,since:t}){return e===`done`?`finished`:e===`wrap-up`?`filing`:t||e===`taking`?`waiting`:`answered`}
var l2={waiting:(e,t)=>u2(e.since??`~`,t.since??`~`),answered:(e,t)=>u2(t.last?.at??``,e.last?.at??``),filing:(e,t)=>u2(e.last?.at??``,t.last?.at??``),finished:(e,t)=>u2(t.doneAt,e.doneAt)}
,u2=(e,t)=>e<t?-1:+(e>t)
;function d2(e){let t=t=>e.filter(({facts:e})=>c2(e)===t).sort((e,n)=>l2[t](e.facts,n.facts)).map(({session:e})=>e)
;return{waiting:t(`waiting`),answered:t(`answered`),filing:t(`filing`),finished:t(`finished`)}}
function f2(e){let n
;return t(()=>{let t=e()
;return n=n&&s2.every(e=>String(t[e])===String(n?.[e]))&&n?n:t})}
function p2(e,t){let n=new Set(s2.flatMap(e=>t[e]))
,r=new Set(s2.flatMap(t=>e[t]))
,i=i=>[...e[i].filter(e=>n.has(e)),...t[i].filter(e=>!r.has(e))]
;return{waiting:i(`waiting`),answered:i(`answered`),filing:i(`filing`),finished:i(`finished`)}}
function m2({desk:e,one:t,brief:n}){let{last:r,since:i,phase:a,customer:o,invitedAs:s,channel:c}=t.facts.value
,{value:l}=t.unread
,{name:d}=t
,f=t.model.typists.value.has(o)
,p=r?.by===t.facts.value.customer
,m=H(()=>r?p?us(r):gs(r.text):``,[r,p])
,h=e.chosen.value===t.session||a===`done`?``:t.unsent
,g=h||(f?J(`line.writes`):a===`taking`?J(`line.taking`):m)
,_=u(`span`,{class:`last cut ${f?`writes`:``}`,dir:`auto`,children:[h&&u(`b`,{class:`draft`,children:[J(`line.draft`),` `]}),g]})
,v=ll(t.facts.value)
;return u(ch,{desk:e,session:t.session,name:d,channel:c,class:`${n?`brief`:``} ${l?`unread`:``}`,wait:i&&!n?{since:i,isOverdue:v}:null,time:r&&O(r.at),badges:u(G,{children:[l>0&&u(`span`,{class:`count`,children:[l,u(`span`,{class:`unseen`,children:[` `,J(`line.unread`,{count:l})]})]}),u(es,{channel:c,bare:!0}),v&&u(`span`,{class:`overdue`,children:J(`line.overdue`)}),s&&u(`span`,{class:`invited ${s}`,children:J(`invite.${s}`)}),n&&_]}),children:!n&&_})}
function h2({title:e,class:t,children:n}){return n.length===0?null:u(`section`,{class:t,"aria-label":e,children:[u(`h2`,{children:[u(`b`,{children:e}),` `,n.length]}),u(`ul`,{children:n})]})}
var g2=[`waiting`,`answered`,`filing`]
,_2=8e3
;function e4(e){let t=F(!1)
,n=rn(e.order.peek())
,r=rn(void 0)
,{value:i}=e.order
;n.current=t.value?p2(n.current,i):i;
let a=()=>{clearTimeout(r.current),t.value=!1
}
,o=()=>{clearTimeout(r.current),r.current=setTimeout(a,_2),t.value=!0
}
;B(()=>a,[]);
let s={onPointerMove:o,onPointerLeave:a,onFocusIn:o,onFocusOut:a}
;return{order:n.current,handlers:s}}
var t4=(e,t)=>t.flatMap(t=>e.conversations.value.get(t)??[])
;function n4({session:e,name:t,facts:n}){let{service:r,queue:i,channel:a,assigned:o,tags:s,overdue:c,phase:l}=n.value
,u=l===`done`?`closed`:l===`wrap-up`?`wrap_up`:`active`
;return{...dm,session:e,nick:t,service:r,queue:i,status:u,channel:a||null,agent:o||null,tags:[...s],overdue:!!c}}
function r4({desk:e,part:t,chats:n}){return u(h2,{class:t,title:J(`list.${t}`),children:n.map(n=>u(m2,{desk:e,one:n,brief:t!==`waiting`},n.session))})}
function i4({desk:e,calm:{order:t,handlers:n}}){let r=g2.flatMap(n=>t4(e,t[n])).map(n4)
;return ti(()=>{e.lists.liveRows.value=r
}),u(`div`,{class:`live-chats`,...n,children:g2.map(n=>u(r4,{desk:e,part:n,chats:t4(e,t[n])},n))})}
var a4=V(async()=>(await M(async()=>{let{default:e}=await import(`./review-Review.js`)
;return{default:e}},__vite__mapDeps([39,1,2,40]),import.meta.url)).default)
,o4=50
;function s4(e,{agent:t=``,queue:n=``}){return{mine:[{view:e,agent:t}],team:[{view:`waiting`,queue:n},{view:`unattended`,queue:n}],open:[{view:e,agent:t,queue:n}],snoozed:[{view:`parked`,agent:t}],follow_up:[{view:e}]}[e]}
function c4(e,t,n){let r=s4(t,i.value)
,a=H(()=>n?e.lists.mine:new o2(r),[JSON.stringify(r)])
,o=ne(()=>gp(e)[t]).value
,s=()=>n||e.bulk.selected.peek().length>0||Date.now()<a.scan.notBefore||void a.load()
,c=n?{}:th(i.value)
;return B(()=>(a.scan.filter=nh(c)?e=>rh(e,c):void 0,a.load(),n?void 0:()=>a.cancel()),[a,n||e.lists.revision.value,JSON.stringify(c)]),B(()=>{let e=t===`follow_up`||!o||a.entries.peek().length===0
;a.data.peek()&&(t2()||e&&!document.hidden)&&s()
},[o]),B(()=>n2(s,hy),[a]),a}
function l4({desk:e,view:t,calm:{order:n,handlers:r}}){let{value:a}=i
,o=t===`mine`&&(a.agent??e.agent)===e.agent
,s=c4(e,t,o)
,c=function(e){let t=rn(void 0)
,{value:n}=e.lists.assigned
;return t.current=[...n,t.current].find(t=>t?.mentioned&&t.session===e.chosen.value),t.current?[t.current,...n]:n}(e)
,l=F(o4)
,d=e=>rh(e,a)
,f=t===`open`&&W.value?e.board.value:null
,p=f?gm(f).filter(d):[]
,m=f&&a.tag?gm(f).length:0
,h=[...p.slice(0,l.value),...o?c:s.entries.value]
,g=g2.flatMap(e=>n[e])
,_=oh(function(e,t){let n=rn(t)
,r=[...t]
;return n.current.forEach((t,n)=>{e.bulk.selected.value.includes(t.session)&&!e.isActive(t.session)&&!r.some(({session:e})=>e===t.session)&&r.splice(n,0,t)
}),n.current=r,r}(e,h).filter(e=>d(e)&&!g.includes(e.session)),o)
,v=_.flatMap(([,e])=>e)
,y=t4(e,o?n.finished:[]).filter(e=>d(n4(e))&&!v.some(({session:t})=>t===e.session))
,b=[...v,...y.map(n4)]
;ti(()=>{e.lists.viewRows.value=b
});
let x=(o||!!f)&&t4(e,g).some(e=>d(n4(e)))
,S=p.length>l.value||s.data.value?.some(({cursor:e})=>e)
,C=()=>{l.value+=o4,s.showMore()
}
;return u(`div`,{class:`scroll`,...r,children:[_.map(([t,n])=>u(h2,{class:`entries`,title:Q(`group.${t}`),children:n.map(t=>u(fh,{desk:e,entry:t},t.session))},t)),S&&u(A,{bare:!0,small:!0,class:`more`,onClick:C,children:Q(`more`)}),u(r4,{desk:e,part:`finished`,chats:y}),u(u4,{listing:s,view:t,isEmpty:b.length===0&&!S&&!x,omitted:f?f.more.waiting+f.more.open+m:0}),t===`follow_up`&&u(a4,{})]})}
function u4({listing:t,view:n,isEmpty:r,omitted:a}){let[o,s]=[t.data.value,t.problem.value]
;if(s)return u(ta,{text:e()?pn(s):``});let c=[r&&Q(o?nh(i.value)?`empty.filtered`:`empty.${n}`:`loading`),nh(i.value)&&o?.some(({cursor:e})=>e)&&Q(`checked`,{count:t.entries.value.length}),o?.some(({partial:e})=>e)&&Q(`partial`),a>0&&Q(`omitted`,{count:a})]
;return u(`p`,{class:`remarks`,"aria-live":`polite`,children:c.filter(Boolean).join(` `)})}
var d4=[`late`,`overdue`,`waiting`,`active`,`wrap_up`,`open`]
;function f4(){let{queues:e=[],services:t=[],channels:n=[],agents:r=[],units:i=[]}=D.value??{}
,a=$.value!==`mine`||W.value
;return{state:d4.map(e=>({value:e,label:Q(`status.${e}`,{time:ei(ii.value)})})),queue:e.map(({queue:e})=>({value:e,label:N(e)})),service:t.map(({service:e})=>({value:e,label:dt(e)})),channel:[{value:`web`,label:Q(`filter.web`)},...n.map(({channel:e})=>({value:e,label:se(e)}))],agent:a?r.map(e=>({value:e.agent,label:_i(e)})):[],unit:i.map(({unit:e,title:t})=>({value:e,label:t||e})),tag:ur().map(e=>({value:e,label:ci(e)}))}}
function p4(){let[e,t]=[i.value,f4()]
,n=e.text??``
,r=()=>k({...up(`all`),q:n.trim()},{step:!0})
;return u(G,{children:[u(`div`,{class:`find`,role:`search`,children:[u(dn,{}),u(`input`,{type:`search`,dir:`auto`,"aria-label":Q(`search`),placeholder:Q(`search`),value:n,onInput:({currentTarget:e})=>k({text:e.value}),onKeyDown:e=>e.key===`Enter`&&!e.isComposing&&r()}),u(f,{label:Q(`filter`),icon:pr,class:`bare`,form:!0,lazy:!0,children:u(`form`,{children:eh.filter(e=>t[e].length>(e===`tag`?0:1)).map(n=>n===`agent`&&_e.value?u(tr,{label:Q(`filter.agent`),choices:t.agent,chosen:s(e[n]??``),onChange:e=>k({agent:e})},n):u(d,{label:Q(`filter.${n}`),emptyLabel:Q(`filter.any`),choices:t[n],value:e[n]??``,onChange:({currentTarget:e})=>k({[n]:e.value})},n))})})]}),u(`div`,{class:`chips`,children:[eh.filter(t=>e[t]).map(n=>{let r=t[n].find(({value:t})=>t===e[n])?.label??(n===`agent`?s:String)(e[n]??``)
;return u(`button`,{type:`button`,class:`chip`,"aria-label":Q(`filter.remove`,{label:r}),onClick:()=>k({[n]:``}),children:[r,u(q,{size:`small`})]},n)}),p()&&eh.some(t=>e[t])&&u(op,{}),n!==``&&u(A,{small:!0,icon:dn,onClick:r,children:Q(`search.all`)})]})]})}
function m4({desk:e,onCommands:t}){let n=$.value===`contacts`?`mine`:$.value
;ti(()=>e.bulk.clear(),[n]);
let{value:r}=e.offers
,i=e4(e)
;return u(`aside`,{class:`lines`,"aria-label":J(`list.title`),children:[u(`h1`,{class:`unseen`,children:J(`list.title`)}),u(fv,{desk:e,onCommands:t}),u(`p`,{class:`unseen`,role:`alert`,children:r[0]&&il(r[0],`notify.offer`)}),u(h4,{desk:e}),u(_p,{desk:e}),u(pv,{desk:e}),u(g4,{desk:e}),u(`ul`,{class:`offers`,"aria-label":J(`offer.title`),children:r.map((t,n)=>u(al,{offer:t,rings:n===0,onAccept:()=>e.accept(t),onDecline:()=>e.decline(t)},t.reservation))}),u(i4,{desk:e,calm:i}),n===`all`?u(_f,{desk:e}):u(G,{children:[u(p4,{}),u(l4,{desk:e,view:n,calm:i},n)]}),u(ff,{desk:e})]})}
function h4({desk:e}){let t=[...e.held.value.filter(({facts:e})=>ll(e.value)).map(({name:e})=>J(`sheet.overdue`,{name:_(e)})),...e.lists.unread.value.map(({nick:e,session:t})=>J(`notify.reply`,{name:_(E(e,t))}))]
;return u(`p`,{class:`unseen`,"aria-live":`assertive`,children:t.join(` `)})}
function g4({desk:e}){let t=({model:e})=>e.outbox.value.some(({state:e,frame:t})=>e===`refused`&&t.kind!==`read`)||e.files?.uploads.value.some(({error:e})=>e)
,n=[...e.conversations.value.values()].filter(n=>!n.isHeld&&n!==e.current.value&&t(n))
;return u(`div`,{class:`rejected`,"aria-live":`assertive`,children:n.map(({session:t,name:n})=>u(A,{small:!0,icon:a,onClick:()=>e.choose(t),children:u(`span`,{class:`cut`,children:J(`list.rejected`,{name:_(n)})})},t))})}
var _4=2
,e3=({frame:e})=>e.op===`send`||e.op===`note`
;function t3({desk:e}){let{value:t}=e.own
,n=t?.load??t?.busy??0
,r=t?.work?.map(({work:e,weight:t})=>`${_(e)} (${t})`).join(`, `)
,i=[...e.conversations.value.values()].reduce((e,{model:t})=>e+t.outbox.value.filter(e3).length,0)
,a=[...e.board.value?.queues??[]].sort((e,t)=>t.waiting-e.waiting).slice(0,_4)
;return u(G,{children:[t&&u(`span`,{children:[u(`b`,{children:n}),` `,J(n===t.busy?`status.room`:`status.load`,{capacity:t.capacity??0})]}),r&&u(`span`,{class:`cut`,children:J(`status.external`,{names:r})}),a.map(({queue:e,waiting:t,longest_since:n})=>u(`span`,{children:[N(e),`:`,` `,t?J(`status.line`,{count:t,time:n?un(ri(n)):``}):J(`status.nobody`)]},e)),!di.value&&u(G,{children:[i>0&&u(`span`,{children:J(`status.unsent`,{count:i})}),u(`button`,{type:`button`,class:`keys`,onClick:()=>e.socket.probe(),children:J(`status.try`)})]}),mu.value&&dd.value!==`off`&&u(`span`,{class:`mute`,children:J(`status.mute`)})]})}
function n3({desk:e}){let t=e.own.value?.state===`ready`
,n=e.lists.listed.value.length>0||Object.values(gp(e)).some(Boolean)
,r=e.board.value?.queues.reduce((e,{waiting:t})=>e+t,0)
,[i]=e.offers.value
;return i?u(`section`,{class:`sheet wide`,"aria-label":J(`empty.title`),children:u(`div`,{class:`empty`,children:[u(i3,{}),u(`h2`,{children:il(i,`title.offer`)}),u(`p`,{children:J(`empty.offer`,{key:Y(`accept`)})})]})}):u(`section`,{class:`sheet wide`,"aria-label":J(`empty.title`),children:u(`div`,{class:`empty`,children:[u(i3,{}),u(`h2`,{children:r?J(`empty.queued`,{count:r}):J(n||r===void 0?`empty.some`:`empty.nobody`)}),u(`p`,{children:J(t?`empty.ready`:`empty.notReady`)}),!t&&e.own.value&&u(A,{primary:!0,onClick:()=>{fd(),e.go(`ready`)
},children:J(`own.go`)})]})})}
function r3({desk:e,session:t}){let{value:n}=e.visits.reading
,r=n?.problem.value
,i=e.lists.entryOf(t)
,a=i?.readable===!1
,o=r?.code===`session_erased`?`erased`:`gone`
,s=i?E(i.nick,t):Q(`conversation`)
;return u(`section`,{class:`sheet wide`,"aria-label":s,children:[u(`header`,{children:[u(f_,{desk:e}),u(`h2`,{class:`cut`,dir:`auto`,children:s})]}),u(`div`,{class:`empty`,children:[u(`p`,{role:`status`,children:Q(a?`unreadable`:r||!n?o:`loading`)}),a&&u(A,{primary:!0,disabled:e.pulling.value.has(t),onClick:()=>void e.pull(t),children:Q(`take`)})]})]})}
var i3=()=>u(`svg`,{class:`kelp`,viewBox:`0 0 320 190`,width:`320`,height:`190`,"aria-hidden":`true`,children:[u(`path`,{class:`sea`,d:`M20 20c20 0 20 5 40 5s20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5`}),u(`path`,{class:`leaf`,d:`M159 121Q154 110 142 105Q148 117 159 121zM161 109Q172 109 182 98Q168 99 161 109zM163 96Q158 85 145 79Q151 92 163 96zM165 82Q177 81 186 70Q172 72 165 82zM165 67Q159 57 146 53Q154 65 165 67zM164 51Q175 48 182 35Q169 40 164 51zM161 33Q163 22 155 11Q154 25 161 33zM135 127Q126 122 116 127Q126 132 135 127zM125 111Q133 105 134 93Q125 100 125 111zM118 93Q111 85 99 85Q107 94 118 93zM115 73Q126 72 131 61Q120 64 115 73zM117 53Q124 45 121 34Q114 43 117 53zM186 128Q188 119 180 110Q178 122 186 128zM194 114Q204 117 214 109Q202 107 194 114zM199 97Q196 87 185 82Q189 94 199 97zM201 79Q211 78 216 67Q205 70 201 79zM198 60Q202 51 195 42Q192 53 198 60z`}),u(`path`,{class:`rock`,d:`M108 186c-3-15 18-26 50-26 34 0 57 10 54 26z`}),u(`path`,{class:`stem`,d:`M160 150C150 118 176 86 160 30M160 150C128 128 108 92 118 50M160 150C196 130 206 96 198 58`}),u(`path`,{class:`stem`,d:`M160 150C156 160 136 156 126 172M160 150C160 162 148 162 145 178M160 150C164 160 184 156 194 172M160 150C160 162 172 162 175 178M160 150C161 162 159 168 160 180`})]})
,a3=5e3
,o3=U(!1)
,s3=t(()=>!_e.value||o3.value||$.value===`open`||$.value===`all`)
,c3=!1
;function l3(e){c3=e.send({op:`follow`,what:`board`})
}
var u3=e=>s3.subscribe(()=>d3(e))
;function d3(e){c3||e.state.peek()!==`connected`||e.send({op:`follow`,what:`board`,parts:s3.peek()?[`queues`,`waiting`,`open`]:[`queues`]})
}
var f3
;async function p3(){let{services:e,revision:t}=D.peek()??{}
;if(!e?.some(r)||t&&t===f3)return;let n=await P(`GET /v1/workbins`,{query:_e.peek()?{agents:`none`}:{}}).catch(()=>null)
;n&&([_t.value,f3]=[n.workbins,t])
}
async function m3({socket:e,lists:t,board:n}){c3=!1;
let r=_e.peek()&&n.peek()!==null
;r&&(d3(e),await ot(Math.random()*a3),e.state.peek()!==`connected`)||(await da(),r||d3(e),await p3(),t.refresh(r?[0]:void 0))
}
function h3(e,t){let n=new Set([...D.peek()?.queues??[],...e.peek()?.queues??[]].map(({queue:e})=>e))
;t.queues.some(({queue:e})=>!n.has(e))&&da(),e.value=t
}
var g3=({session:e},t)=>({path:{session:e},body:{id:K(),...t}})
,_3=async e=>(await R(`POST /v1/sessions/{session}/pull`,g3(e,e.agent?{from:e.agent}:{})),Q(`done.taken`))
;async function e6({session:e,status:t,agent:n,readable:r}){if(!r||t===`follow_up`)return;let i=await P(`GET /v1/inbox/{session}`,{path:{session:e}})
;if((i.status===`active`||i.inbox&&i.agent)&&i.agent!==n)throw new t6(Q(`failed.taken`,{name:_(s(i.agent??``))}));if(t===`parked`&&(i.status===`waiting`||i.status===`open`))throw new t6(Q(`failed.woken`))}
var t6=class extends Error{}
;async function n6(e,t,n){let r=n?{due:new Date(nr.now()+n).toISOString()}:null
,i=e.status===`parked`?await f6(e):r
;if(!i)return!1;try{return await R(`POST /v1/sessions/{session}/park`,g3(e,{...i,workbin:`agent:${t}`})),!0}catch(e){if(e instanceof cn&&e.code===`not_async`)return!1;throw e}}
var r6=({target:e,label:t},n)=>async r=>{let i=_(t)
;return await e6(r),`agent`in e&&!r.inbox&&await n6(r,e.agent,n)?Q(`done.moved`,{name:i}):(await R(`POST /v1/sessions/{session}/transfer`,g3(r,e)),Q(`agent`in e?r.inbox?`done.assigned`:`done.offered`:`done.transferred`,{name:i}))}
,i6=e=>async t=>(await R(`POST /v1/sessions/{session}/tags`,g3(t,{add:[e]})),Q(`done.tagged`,{name:ci(e)}))
;async function a6(e,t){await e6(e);
let n=!!e.inbox&&p()
;return await R(`POST /v1/sessions/{session}/conclude`,g3(e,{...t,...n&&{undoable:n}})),n}
var o6=e=>async t=>t.status===`follow_up`?(await R(`POST /v1/follow-ups/{session}/dismiss`,{path:{session:t.session}}),Q(`done.dismissed`)):await a6(t,e?{disposition:e}:{})?{text:Q(`done.closed`)}:Q((await d6(t).catch(()=>null))?.state===`online`?`done.left`:`done.closed`)
,s6=async e=>e.status===`follow_up`?o6(``)(e):await a6(e,{spam:!0})?{text:Q(`done.spam`)}:Q(`done.spam`)
,c6=async e=>(await R(`POST /v1/sessions/{session}/pull`,g3(e,{})),Q(`done.undone`))
,l6=async({session:e})=>(await R(`POST /v1/records/{session}/reopen`,{path:{session:e},header:{"Idempotency-Key":K()},body:{}}),Q(`done.undone`))
,u6=e=>async({session:t})=>e(await P(`GET /v1/inbox/{session}`,{path:{session:t}}))
,d6=({session:e})=>P(`GET /v1/sessions/{session}`,{path:{session:e}})
;async function f6(e){let{seq:t}=await d6(e)
,{parked:n}=await P(`GET /v1/records/{session}`,{path:{session:e.session}})
;return n&&Date.parse(n.due)>nr.now()?{after:t,due:n.due,on_due:n.on_due}:null}
function p6(e){let{code:t}=e
;return t===`not_assigned`||t===`not_in_session`?Q(`failed.notYours`):t===`session_closed`||t===`session_stopped`?Q(`failed.ended`):t===`no_target`?Q(`failed.target`):hr(e)}
var m6=class{constructor(){this.selected=U([]),this.results=U([]),this.total=U(0)
}
get isRunning(){return this.results.value.length<this.total.value}
clear(){this.selected.value=[],this.isRunning||(this.total.value=0)
}
select(e,t){let n=this.selected.value.filter(t=>!e.includes(t))
;this.selected.value=t?[...n,...e]:n
}
async run(e,t){this.results.value=[],this.total.value=e.length;
for(let n
 of e){let e=await t(n).then(e=>typeof e==`string`?{entry:n,isDone:!0,text:e}:{entry:n,isDone:!0,...e,remedy:`undo`},e=>({entry:n,isDone:!1,remedy:e instanceof cn&&e.code===`already_closed`?`reopen`:void 0,text:e instanceof t6?e.message:pn(e,p6)}))
;this.results.value=[...this.results.value,e],e.isDone&&this.select([n.session],!1)
}}
}
,h6=30
,g6=3e3
,_6=5
,eb=[`created`,`message`,`message_edited`,`message_deleted`,`attachment_pending`,`attachment_failed`,`delivery_recorded`,`delivery_status`,`resend_requested`,`queued`,`assigned`,`left`]
,tb=e=>e.type===`notice`?e.kind===`file`||e.kind===`url`:eb.includes(e.type)
,nb=class{constructor(e){this.since=U(null),this.isOutdated=!1,this.isReading=!1,this.read=e
}
async refresh(){if(this.isOutdated=!0,!this.isReading){this.isReading=!0;
for(let e=0
;this.isOutdated&&e<=_6;){await new Promise(t=>setTimeout(t,e?g6:h6)),this.isOutdated=!1;
try{this.since.value=await this.read(),e=0
}catch{this.isOutdated=!0,e+=1
}}this.isReading=!1
}}
}
,rb=async e=>(await P(`GET /v1/sessions/{session}`,{path:{session:e}})).waiting_since??null
,ib=[`inbox_changed`,`completing`,`completion_canceled`,`closed`,`parked`,`tags_changed`,`transferred`]
,ab=class{constructor(e,n,r){this.to=U(`all`),this.fresh=U(void 0),this.past=U(null),this.dialog=U(null),this.trouble=U(``),this.isSending=U(!1),this.pinned=U(0),this.reportedSeen=0,this.seen=U(0),this.next=sl,this.session=e,this.store=n.store,this.agent=n.agent,this.source=U(r);
let i=nr.now()
,a=()=>r!==`record`&&!this.next.inbox&&!this.next.isClosed
,o=()=>n.conversations?.peek().has(e)??!0
,s=new nb(async()=>a()&&o()?(n.waitingSince??rb)(e):null)
,c=t=>{r!==`record`&&Date.parse(t.at)>=i&&(ib.includes(t.type)&&n.lists?.refresh(),this.next.phase===`open`||this.next.phase===`wrap-up`)&&(this.source.value=`own`),ut(t)&&n.rechecks?.soon(e);
let o=t.type===`message_redacted`&&t.field?this.model.eventList:[t]
;this.next=o.reduce((e,t)=>pl(e,t,n.agent),this.next),a()&&tb(t)&&s.refresh()
}
;this.model=r===`record`?hs(e,{onEvent:c}):n.socket.open(e,{serverStarts:r===`assigned`,onEvent:c});
let l=t(()=>this.model.events.value.length?this.next:sl)
;this.facts=t(()=>r===`record`?{...l.value,phase:`reading`,isClosed:!0}:fl(dl(l.value,this.source.value===`visit`),s.since.value)),L(()=>{if(this.facts.value.phase===`done`)for(let e
 of[`finish`,`result`,`park`])this.draft(e).value=``
}),t(()=>!!this.facts.value.inbox&&this.facts.value.mention).subscribe(e=>{e&&!this.draft(`all`).peek()&&(this.to.value=`staff`)
});
for(let e
 of[this.model.events,this.isSending])e.subscribe(()=>r0(this));
this.unread=t(()=>this.news().length)
}
get name(){let{nick:e,contact:t}=this.facts.value
;return E(pe(e)||t.name,this.session)}
get isHeld(){let{inbox:e,phase:t}=this.facts.value
;return!e&&t!==`reading`}
get through(){let{value:e}=this.facts
;return ul(e)&&(!e.inbox||e.inbox.assignee===this.agent)?this.session:``}
get hasPendingWrites(){return this.isSending.value||this.draft(`sent`).value?!0:this.model.outbox.value.some(({frame:e})=>e.kind!==`read`)||!!this.model.files?.uploads.value.length}
draft(e){return ir(this.store,`session.${this.session}.draft.${e}`)}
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
get hasModel(){return j(this.facts.value.service)?.assist_model===!0}
get canPark(){let{value:e}=this.facts
,t=j(e.service)
;return X(e)&&!!(e.inbox||t?.async||t?.leave_message&&e.data[`system.deferred`])}
park(e={}){this.request({op:`park`,after:this.lastShown,...e})
}
complete({after:e=this.lastShown,with_reply:t,...n}={}){let r=p()&&{undoable:!0,...t&&{with_reply:t}}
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
;(o.type===`attachment_pending`||oc(o)!==null&&!(`attachment`in o))&&(o.by===e||s&&!this.model.isMine(o.by))&&a.push(o.seq)
}return a}
}
,ob=[200,1500]
,sb=3e4
,cb=4
,lb=class{constructor(e){this.mine=new o2([{view:`mine`}],cb),this.assigned=t(()=>this.mine.entries.value.filter(e=>!this.desk.isActive(e.session)&&(e.mentioned||!fm(e)))),this.unread=t(()=>this.assigned.value.filter(e=>pm(e,this.desk.agent))),this.liveRows=U([]),this.viewRows=U([]),this.listed=t(()=>{let e=new Set(this.liveRows.value.map(({session:e})=>e))
;return[...this.liveRows.value,...this.viewRows.value.filter(({session:t})=>!e.has(t))]}),this.revision=U(0),this.refreshes=[],this.chosenRow=0,this.desk=e
}
start(){let e=n2(()=>void this.mine.load(),sb)
,t=this.desk.chosen.subscribe(e=>{let t=this.listed.peek().findIndex(({session:t})=>t===e)
;this.chosenRow=Math.max(0,t)
})
;return()=>{e(),t();
for(let e
 of this.refreshes)clearTimeout(e);
this.mine.cancel()
}}
refresh(e=ob){if(this.desk.only)return;for(let e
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
,ub=2e3
,db=class{constructor(){this.all=U([]),this.told=new Set
}
add(e){this.told.add(e.reservation);
let t=this.all.value.find(({reservation:t})=>t===e.reservation)
,n=[...this.without(e.reservation),{...e,heard:t?.heard??nr.now()}]
;this.all.value=n.sort((e,t)=>Date.parse(e.deadline)-Date.parse(t.deadline)),setTimeout(()=>this.end(e.reservation),Date.parse(e.deadline)-nr.now()+ub)
}
end(e){this.all.value.some(t=>t.reservation===e)&&(this.all.value=this.without(e))
}
proveAgain(){this.told=new Set,setTimeout(()=>{this.all.value=this.all.value.filter(({reservation:e})=>this.told.has(e))
},ub)
}
without(e){return this.all.value.filter(t=>t.reservation!==e)}
}
,fb=300
;function pb(e){return L(()=>{let{value:t}=e.current
;if(!t||!cu.value||e.socket.state.value!==`connected`)return;t.model.events.value;
let n=setTimeout(async()=>{t.look(),await t.markSeen().catch(()=>!1)&&e.lists.refresh()
},fb)
;return()=>clearTimeout(n)})}
var mb=500
,hb=20
,gb=6e4
,_b=6e5
;async function e8(e){let t={session:e.session}
;try{for(let n=0
,r=0
;n<hb;n+=1){let{events:n,more:i,next:a}=await P(`GET /v1/sessions/{session}/events`,{path:t,query:{from:r,limit:mb,wait:0}})
;if(e instanceof ie&&e.showStored(n.filter(e=>`masked`in e)),!i)break;r=a
}return!1}catch(e){return st(e)}}
var t8=class{constructor(e){this.allAt=Date.now(),this.desk=e
}
start(){return n2(()=>{this.allFinished(),ct()
},_b)}
async now(e){let t=this.desk.conversations.peek().get(e)
;t&&t.source.peek()!==`record`&&!ul(t.facts.peek())&&await e8(t.model)&&v(e)
}
soon(e){setTimeout(()=>void this.now(e),ua)
}
allFinished(){if(!(Date.now()-this.allAt<gb)){this.allAt=Date.now();
for(let e
 of this.desk.order.peek().finished)this.now(e)
}}
}
,n8=6048e5
,r8=3e4
;function i8(e,t){setTimeout(()=>{let n=e.get(`seen`)??{}
,r=Date.now()
;for(let e
 of t())n[e]=r;
for(let t
 of e.keys(`session.`)){let i=t.split(`.`)[1]??``
;n[i]??=r,r-n[i]>n8&&e.remove(t)
}let i=new Set(e.keys(`session.`).map(e=>e.split(`.`)[1]))
;e.set(`seen`,Object.fromEntries(Object.entries(n).filter(([e])=>i.has(e)))),mr()
},r8)
}
var a8=3e3
,o8=class{constructor(e){this.reading=U(null),this.released=new Set,this.idle=new Set,this.desk=e
}
start(){let{desk:e}=this
;for(let t
 of e.store.keys(`session.`)){let[,n,r]=t.split(`.`)
;n&&r===`out`&&e.open(n,`visit`)
}let t=setInterval(()=>this.releaseIdle(),a8)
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
,n=await P(`GET /v1/inbox/{session}`,{path:{session:e}}).catch(t=>{if(t instanceof cn&&t.retryable)throw t;st(t)&&v(e)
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
,s8=10
,c8=3e3
,l8=class{constructor(e,n=null){this.conversations=U(new Map),this.own=U(null),this.wanted=U(null),this.board=U(null),this.trouble=U(``),this.chosen=t(()=>this.only??i.value.open?.toLowerCase()??null),this.current=t(()=>$.value===`contacts`?null:this.conversations.value.get(this.chosen.value??``)??null),this.held=t(()=>[...this.conversations.value.values()].filter(({isHeld:e})=>e)),this.offered=new db,this.offers=this.offered.all,this.lists=new lb(this),this.bulk=new m6,this.visits=new o8(this),this.newMessage=U(null),this.pulling=U(new Set),this.since=Date.now(),this.rechecks=new t8(this),this.ends=[],this.chosenFrom=!1,this.only=n,this.agent=e.agent,this.store=new la(`localStorage`,`holdfast.desk.${e.agent}.`),this.tab=new la(`sessionStorage`,`holdfast.desk.${e.agent}.`),this.socket=new ge(e,{store:this.store,onFrame:e=>this.receive(e),onConnect:()=>this.onConnect()}),this.order=f2(()=>d2(this.held.value.map(({session:e,facts:t})=>({session:e,facts:t.value}))));
for(let e
 of this.tab.get(`finished`)??[])this.open(e,`own`);
this.ends.push(L(()=>this.keepFinished(this.order.value.finished)),pb(this),h(e=>this.closeErased(e)),cu.subscribe(e=>void(e&&this.rechecks.allFinished())),L(()=>{cu.value&&en(()=>this.current.value?.unread.value&&this.current.value.open())
}))
}
start(){this.ends.push(this.visits.start(),this.rechecks.start(),u3(this.socket)),this.socket.start(),this.only||this.ends.push(this.lists.start()),this.ends.push(this.chosen.subscribe(e=>void(e&&da()))),i8(this.store,()=>this.conversations.value.keys())
}
stop(){for(let e
 of this.ends)e();
this.socket.stop()
}
time(){return nr.now()}
get isSettled(){return Date.now()-this.since>c8}
get isServing(){let{value:e}=this.own
;return e?.state!==`not_ready`||e.busy>0||this.wanted.value===`ready`}
get wantsToWrite(){return this.chosenFrom!==!1&&(this.chosenFrom===uu||document.activeElement===document.body)}
choose(e,t=!0){this.chosenFrom=t&&!lp()&&uu;
let n=this.current.peek()
;he(()=>{let n={open:e??``,...t&&{item:``},...t&&$.peek()===`contacts`&&{view:``}}
;this.only||k(n,{step:t&&e!==this.chosen.peek()}),this.current.value?.open()
}),n&&n.session!==e&&this.closeIfParked(n),e&&t&&this.rechecks.now(e)
}
isActive(e){let t=this.conversations.value.get(e)
;return!!t?.isHeld&&ul(t.facts.value)}
async pull(e,t){if(this.pulling.value.has(e))return;this.pulling.value=new Set(this.pulling.value).add(e);
let n=this.chosen.peek()
;try{await R(`POST /v1/sessions/{session}/pull`,{path:{session:e},body:{id:K(),...t&&{from:t}}}),this.showAssigned(e,n)
}catch(e){this.trouble.value=pn(e)
}finally{this.pulling.value=new Set([...this.pulling.value].filter(t=>t!==e)),this.lists.refresh()
}}
showAssigned(e,t=this.chosen.peek()){this.open(e,`own`),t===this.chosen.peek()&&this.choose(e),this.lists.refresh()
}
chooseLiveChat(e=s2.flatMap(e=>this.order.value[e])[0]){e&&!this.chosen.value&&$.value===`mine`&&!lp()&&this.choose(e,!1)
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
}catch(e){e instanceof cn&&(this.trouble.value=hr(e.details))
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
let r=new ab(e,this,t)
;return this.conversations.value=new Map(this.conversations.value).set(e,r),t===`assigned`&&this.watchRefusal(r),r}
watchRefusal({session:e,model:t}){let n=L(()=>{let r=t.outbox.value.find(({frame:e,state:t})=>e.op===`accept`&&t===`refused`)
;(t.events.value.length!==0||r)&&queueMicrotask(()=>{n(),r&&(this.trouble.value=hr(r.refusal??{}),t.withdraw(r),t.events.value.length===0&&this.close(e))
})
})
}
onConnect(){this.since=Date.now(),this.offered.proveAgain(),m3(this);
let e=new Set(this.conversations.value.keys())
;setTimeout(()=>this.settle(e),c8)
}
settle(e){if(this.socket.state.value===`connected`){for(let{session:t,model:n}
of this.held.value)e.has(t)&&n.thread.seq===0&&n.thread.outbox.length===0&&this.close(t);
this.chooseLiveChat()
}}
receive(e){if((e.alert||e.agent&&e.agent.busy!==this.own.value?.busy)&&this.lists.refresh(),e.offer)this.offered.add(e.offer);
else if(e.offer_ended)this.offered.end(e.offer_ended.reservation);
else if(e.agent)this.own.value=e.agent;
else if(e.board)h3(this.board,e.board);
else if(e.refused?.field===`parts`)l3(this.socket);
else if(e.event&&e.session){if(this.visits.released.has(e.session)&&e.event.seq>1)return;let t=this.open(e.session,`assigned`)
;this.chooseLiveChat(e.session),t.model.receive(e)
}}
keepFinished(e){this.tab.set(`finished`,e.slice(0,s8));
for(let t
 of e.slice(s8))t!==this.chosen.peek()&&queueMicrotask(()=>this.close(t))
}
}
;function u8(){let e=_r.value?.agent
,{value:t}=py
,n=H(()=>_r.value?new l8(_r.value,t):null,[e,t])
;return B(()=>{if(!n)return;n.start(),!t&&ln.get(`push`)&&M(async()=>{let{resumePush:e}=await import(`./preferences-push.js`)
;return{resumePush:e}},__vite__mapDeps([41,37,1,2]),import.meta.url).then(({resumePush:e})=>e());
let e=t?void 0:pd(n)
;return()=>{e?.(),n.stop()
}},[n]),n?t?u(my,{desk:n,session:t},t):u(d8,{desk:n},e):u(ee,{})}
function d8({desk:e}){let t=F(null)
,n=F(!1)
,r=F(null)
,a=F(!1)
,{value:o}=e.current
,{value:s}=e.chosen
,c=$.value===`contacts`
,l=ne(()=>$.value===`all`&&!!i.value.item).value
,d=!s&&!l&&!c
,f=H(()=>({showCommands:()=>t.value=t.value?null:hv(e,f),showKeys:()=>n.value=!0,showPerson:e=>a.value=e??!a.value}),[e])
,p=ne(()=>_e.value&&!!e.board.value?.waiting.length).value
;ht(()=>{o3.value=t.value!==null
}),B(()=>{p&&t.peek()&&(t.value=hv(e,f))
},[p]),B(()=>{let t=t=>{let n=t.target
,r=n.matches(`input, textarea, select`)
,i=t.defaultPrevented||t.isComposing?null:nl(t)
;if(!i||i.name===`keys`&&r)return;let o=document.querySelector(`dialog[open], :popover-open`)!==null
,s=i.name===`finish`&&n.closest(`form.conclude`)
;(!o||i.name===`commands`||s)&&(i.name===`write`&&(a.value=!1),ny(i,e,f)&&t.preventDefault())
}
;return window.addEventListener(`keydown`,t),()=>window.removeEventListener(`keydown`,t)},[e]);
let m=rn(null)
;return ti(()=>{a.value=!1,!s&&document.activeElement===document.body&&m.current?.focus(),m.current=document.querySelector(`.line[data-session="${CSS.escape(s??``)}"]`),m.current?.scrollIntoView({block:`nearest`})
},[s]),B(()=>{uo.peek()&&s&&(e.visits.load(),e.lists.refresh(),e.rechecks.now(s))
},[uo.value]),u(mt,{page:c?`contacts`:`inbox`,socket:e.socket,status:u(t3,{desk:e}),isServing:e.isServing,onKeys:f.showKeys,class:c||d?`desk`:`desk full-width`,children:[u(`main`,{class:d?`shows-list`:``,children:[u(m4,{desk:e,onCommands:f.showCommands}),l?u(ep,{}):c?u(rp,{opened:r}):o?u(`div`,{class:`panel`,"data-phase":o.facts.value.phase,"data-session":o.session,children:[u(ev,{desk:e,one:o,onPerson:()=>f.showPerson()}),u(dy,{desk:e,one:o,isOpen:a.value,onClose:()=>a.value=!1})]},o.session):s?u(r3,{desk:e,session:s}):u(n3,{desk:e}),u(iy,{desk:e})]}),t.value&&u(lf,{all:t.value,customer:o?.name??``,onContact:e=>{e.contact_id===o?.facts.value.link?.contact_id?f.showPerson(!0):r.value=e
},onClose:()=>t.value=null}),r.value&&u(lc,{summary:r.value,conversation:o&&e.isActive(o.session)?{session:o.session,name:o.name}:void 0,actions:u(lo,{recipient:{name:r.value.names[0]??``,identifiers:r.value.identifiers},onOpen:t=>{r.value=null,e.newMessage.value=t
}}),onOpen:({session:t})=>{r.value=null,e.choose(t)
},onClose:()=>r.value=null}),e.newMessage.value&&u(of,{desk:e,recipient:e.newMessage.value}),n.value&&u(cf,{onClose:()=>n.value=!1})]})}
var f8=520
;function p8({height:e,scale:t}){let n=lp()&&e*t<f8
;document.body.classList.toggle(`short`,n),document.body.style.setProperty(`--visible-height`,n?`${e*t}px`:null),n&&t===1&&scrollTo(0,0)
}
function m8(){let e=window.visualViewport
;if(e){p8(e);
for(let t
 of[`resize`,`scroll`])e.addEventListener(t,()=>p8(e))
}navigator.serviceWorker?.addEventListener(`message`,({data:e})=>k({...up(`mine`),open:e.open},{step:!0}))
}
export{fh as A,$ as B,p1 as C,cg as D,n1 as E,sm as F,Y as G,mc as H,rm as I,tl as K,em as L,th as M,_m as N,lg as O,nh as P,lp as R,f1 as S,i1 as T,pc as U,Q as V,_c as W,e0 as _,o6 as a,t0 as b,l6 as c,hy as d,n2 as f,u0 as g,o0 as h,r6 as i,eh as j,ug as k,_3 as l,a0 as m,u8 as n,s6 as o,i0 as p,J as q,i6 as r,u6 as s,m8 as t,c6 as u,g1 as v,l1 as w,m1 as x,n0 as y,up as z};