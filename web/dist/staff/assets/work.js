const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./collaboration-InviteDialog.js`,`./shared.js`,`./shared.css`,`./assist-assist.js`,`./channels.js`,`./talk.js`,`./macros.js`,`./talk.css`,`./channels.css`,`./assist.css`,`./actions-actions.js`,`./Values.js`,`./Values.css`,`./RunDetails.js`,`./ArgumentFields.js`,`./email-email.js`,`./Recipients.js`,`./Recipients.css`,`./commands-KeyList.js`,`./palette.css`,`./commands-Palette.js`,`./contacts.js`,`./labels.js`,`./contacts.css`,`./parking-ParkDialog.js`,`./list-AwayDialog.js`,`./inbox-BulkActions.js`,`./inbox.css`,`./followUps-Reply.js`,`./Reply.css`,`./corrections-AfterClose.js`,`./corrections.css`,`./corrections-MergeDialog.js`,`./routing-Routing.js`,`./Routing.js`,`./Routing.css`,`./search-search.js`,`./search.css`,`./inbox-Directory.js`,`./side-Earlier.js`,`./preferences-SavedViews.js`,`./i18n2.js`,`./preferences-Notifications.js`,`./push.js`,`./Notifications.css`,`./review-Review.js`,`./Review.css`,`./preferences-push.js`]))=>i.map(i=>d[i])
;import{$ as e,$r as t,A as n,An as r,At as i,Bn as a,C as o,Cn as s,Cr as c,D as l,Dt as u,E as d,En as f,Er as p,Et as m,F as h,Fn as g,Ft as _,G as v,Gn as y,Gr as b,H as x,Hn as S,Ht as C,I as w,In as T,J as ee,Jn as te,Jt as ne,K as E,Kn as re,Kr as D,Ln as ie,Mn as O,Mr as ae,Mt as oe,Nn as se,Nr as ce,Nt as le,O as ue,On as k,Ot as de,P as fe,Pn as A,Pr as j,Qr as pe,R as me,Rn as M,Rr as he,Rt as ge,S as N,Sn as _e,T as et,Tn as tt,Tr as nt,Tt as P,U as rt,Un as it,Ur as at,V as ot,Vn as st,Vt as ct,W as lt,Wn as F,Wr as I,Wt as ut,X as dt,Xn as ft,Xr as L,Y as pt,Yn as mt,Yr as ht,Zn as R,Zr as gt,_ as _t,_n as en,_r as tn,an as nn,ar as z,at as rn,b as an,bn as on,br as sn,ct as cn,di as B,dn as ln,dr as un,dt as dn,ei as V,en as fn,et as pn,fn as mn,fr as hn,ft as gn,g as _n,gr as er,h as tr,hr as nr,in as rr,it as ir,j as ar,jt as or,k as H,kn as sr,kt as cr,ln as lr,lr as ur,lt as U,mn as dr,mr as fr,mt as pr,ni as W,nn as mr,nr as G,nt as hr,oi as gr,ot as _r,p as ei,pn as ti,pr as ni,pt as ri,qt as ii,ri as ai,rn as oi,rr as si,rt as ci,si as li,sr as ui,ti as K,tn as di,tt as fi,ui as q,un as pi,ut as mi,v as hi,vn as gi,vt as _i,w as ea,wn as ta,wt as na,x as ra,xn as ia,xr as aa,y as oa,yn as sa,z as ca,zn as la,zr as ua,zt as J}from"./shared.js";import{B as da,C as fa,D as pa,E as ma,G as ha,K as ga,N as _a,P as eo,S as to,V as no,at as ro,b as io,i as ao,j as oo,n as so,nt as co,o as lo,ot as uo,q as fo,rt as po,s as mo,t as ho,tt as go,v as _o,w as es,x as ts,z as ns}from"./channels.js";import{A as rs,C as is,E as as,F as os,I as ss,N as cs,O as ls,P as us,S as ds,T as fs,b as ps,i as ms,l as hs,n as gs,o as _s,r as ec,s as tc,t as nc,v as rc,w as ic,x as ac,y as oc}from"./talk.js";import{i as sc,n as cc,r as lc,t as uc}from"./macros.js";import{d as dc,f as fc,i as pc,n as mc,r as hc}from"./contacts.js";var Y=b({"title.calm":`Holdfast Inbox`,"title.offer":`{name} is waiting`,"title.unread":`({count}) Holdfast Inbox`,"notify.reply":`New message: {name}`,"notify.offer":`{name} is waiting for you`,"own.ready":`Available`,"own.notReady":`Unavailable`,"own.unsure":`{state} (not confirmed)`,"own.go":`Set to Available`,"own.rest":`Set to Unavailable`,"own.toggle":`Toggle availability`,"own.menu":`Set status`,"away.go":`Away until…`,"away.title":`Absence`,"away.hint":`Your conversations stay yours. Until you return, the team sees at once those that need a reply.`,"away.day":`First day back`,"away.save":`Save`,"away.end":`I am back`,"own.notifications":`Notifications…`,"own.signOut":`Sign out`,"reason.break":`Break`,"reason.lunch":`Lunch`,"reason.after":`After-call work`,"reason.training":`Training`,"sound.off":`Sound: off`,"sound.low":`Sound: low`,"sound.full":`Sound: on`,"offer.title":`Offers`,"offer.left":`seconds left`,"offer.waits":`Wait time {time}.`,"offer.before":`Previously offered to {names}.`,"offer.afterwards":`The chat has ended and needs follow-up.`,"offer.accept":`Accept`,"offer.decline":`Decline`,"offer.acceptWhom":`Accept {name}`,"offer.declineWhom":`Decline {name}`,"list.title":`Conversations`,"list.waiting":`Live: needs reply`,"list.answered":`Live: replied`,"list.filing":`Wrap-up`,"list.finished":`Completed`,"line.writes":`Typing…`,"line.taking":`Connecting…`,"line.draft":`Draft:`,"line.unread":{one:`unread message`,other:`unread messages`},"sheet.title":`Conversation with {name}`,"sheet.back":{one:`Back to list, {count} waiting`,other:`Back to list, {count} waiting`},"sheet.closes":`This chat is inactive and will close in {time} unless a message is sent.`,"sheet.leftMessage":`Left a message`,"sheet.awayEmail":`{name} is away and will get your reply by email, at {email}.`,"sheet.away":`{name} is away and will see your messages on return.`,"lost.since":`Offline since {time}.`,"lost.writeOn":`You can keep typing. Messages are sent when the connection is restored.`,"pending.anyway":`Send anyway`,"pending.again":`Retry`,"pending.back":`Cancel sending`,"write.to":`Message type`,"write.toCustomer":`Reply to {name}`,"write.toColleagues":`Internal note`,"write.unseen":`Not visible to {name}`,"write.whisper":`Add note`,"write.forwardUndone":`Your draft is back under Forward by email in the original conversation.`,"write.lostFile":`The browser no longer has {file}. Attach it again.`,"write.whisperHint":`Write an internal note`,"write.how":`{key}: internal note`,"write.back":`{key}: reply to customer`,"responses.open":`Responses`,"responses.title":`Responses`,"responses.seen":`Preview for {name}`,"responses.noFile":`Remove attachment`,"responses.take":`insert`,"responses.none":`No matching responses. Press Enter to send the text as typed.`,"choices.open":`Add quick replies`,"choices.lines":`Quick replies, one per line`,"choices.drop":`Remove quick replies`,"transfer.go":`Transfer`,"transfer.long":`Transfer to a queue or agent`,"transfer.to":`Queue or agent`,"transfer.kind":`Transfer to`,"transfer.queue":`Queue`,"transfer.colleague":`Agent`,"transfer.name":`Name`,"transfer.agentAway":`{name} cannot accept now. The customer will wait, or get another agent.`,"transfer.queueAway":`Nobody in this queue can accept now. The customer will wait.`,"transfer.note":`Transfer note`,"transfer.unknown":`No queue or agent is named {name}. Choose one of: {names}.`,"more.title":`More`,"more.close":`End chat and start wrap-up`,"more.leave":`Return to queue`,"more.leaveCoaching":`Leave conversation`,"done.taking":`Connecting to {name}…`,"done.file":`The chat has ended. Choose an outcome and complete it.`,"done.done":`Completed.`,"done.as":`Completed: {result}.`,"done.next":`Next: {name}`,"done.close":`Dismiss`,"person.title":`Customer`,"person.long":`Show customer details and history`,"person.close":`Close`,"person.proved":`Verified: {identity}`,"person.said":`Unverified`,"earlier.title":`Previous conversations`,"earlier.all":`Show all {count}`,"past.title":`Previous conversation: {service}, {day}`,"past.back":`Back to current conversation`,"past.loads":`Loading conversation…`,"notes.later":`Cancel`,"people.title":`Participants`,"people.you":`You`,"people.away":`Away`,"people.writes":`Typing`,"people.watches":`Monitoring`,"people.coaches":`Coaching`,"people.bot":`Bot`,"people.youAnswer":`Agent`,"people.answers":`Agent`,"finish.long":`Complete with an outcome`,"finish.result":`Outcome`,"finish.note":`Closing note`,"finish.go":`Complete`,"finish.unknown":`No outcome is named {name}. Choose one of: {names}.`,"embedded.notYours":`This conversation appears here when it is offered or assigned to you.`,"empty.title":`No open conversations`,"empty.nobody":`No customers waiting`,"empty.queued":{one:`{count} live chat in the queue`,other:`{count} live chats in the queue`},"empty.offer":`Select Accept or press {key}.`,"empty.some":`No conversation selected`,"empty.ready":`You are available. A sound plays when a live chat is offered to you.`,"empty.notReady":`You are unavailable, so no live chats are offered to you.`,"status.room":`of {capacity} live chats`,"status.line":{one:`{count} in queue, waiting {time}`,other:`{count} in queue, longest wait {time}`},"status.nobody":`0 in queue`,"status.unsent":{one:`{count} unsent message`,other:`{count} unsent messages`},"status.try":`Reconnect now`,"status.mute":`Click anywhere to enable sound`,"trouble.close":`Close`,"commands.title":`Commands`,"commands.find":`Search commands and conversations`,"commands.here":`Conversation with {name}`,"commands.self":`You`,"commands.others":`Conversations`,"commands.none":`No matches`,"commands.choose":`select`,"commands.do":`run`,"keys.title":`Keyboard shortcuts`,"keys.accept":`Accept offer`,"keys.decline":`Decline offer`,"keys.next":`Next conversation`,"keys.previous":`Previous conversation`,"keys.nth":`Go to conversation 1 to 9`,"keys.part":`Move between panels`,"keys.write":`Focus the message box`,"keys.change":`{command}, {key}: change shortcut`,"keys.press":`Press keys`,"keys.how":`To change a shortcut, select it and press the new keys. Escape restores the default.`,"keys.taken":`{key} is already in use.`,"keys.bare":`{key} is needed for typing. Combine it with Ctrl or Alt.`,"keys.close":`Close`,"reason.noAnswer":`No answer`,"own.noAnswer":`You are now unavailable because of missed offers.`,"status.load":`of {capacity} capacity in use`,"status.external":`External work: {names}`,"person.verified":`Verified`,"person.previous":`Last agent`,"commands.findContacts":`Search commands, conversations and contacts`,"commands.contacts":`Contacts`,"why.title":`Why me:`,"why.preferred":`You are this customer's preferred agent.`,"why.only":`You are the only eligible agent.`,"why.first":`Best match of {count} eligible agents, idle for {idle}.`,"why.skills":`Skills: {skills}.`,"why.expanded":`Routing was expanded to tier {tier}.`,"offer.consult":`{name} asks for a consult`,"offer.conference":`{name} invites you to a conference`,"offer.colleague":`A colleague`,"pull.takeWhom":`Take {name}`,"invite.go":`Invite`,"invite.long":`Invite a colleague`,"invite.find":`Search by name, skill or queue`,"invite.whom":`Colleague or queue`,"invite.load":`load {load} of {capacity}`,"invite.available":`{count} available`,"invite.signedOut":`Signed out`,"invite.mode":`Type`,"invite.consult":`Consult`,"invite.consultHint":`Hidden from {name}. The colleague writes only internal notes.`,"invite.conference":`Conference`,"invite.conferenceHint":`The colleague joins visibly and can write to {name}.`,"invite.note":`Note for the colleague`,"invite.notSignedIn":`This colleague is not signed in.`,"invite.atCapacity":`This colleague does not have enough free capacity.`,"people.consult":`Consulting`,"people.conference":`In conference`,"people.invited.consult":`Asked to consult`,"people.invited.conference":`Invited to conference`,"colleague.conference":`Add to conference`,"colleague.conferenceWhom":`Add {name} to the conference`,"colleague.transfer":`Transfer`,"colleague.transferWhom":`Transfer to {name}`,"colleague.remove":`Remove`,"colleague.removeWhom":`Remove {name}`,"colleague.cancelWhom":`Cancel the invitation to {name}`,"colleague.leave.consult":`Leave consult`,"colleague.leave.conference":`Leave conference`,"transfer.step":`Flow step`,"transfer.toOrStep":`Queue, agent or flow step`,"transfer.return":`Offer the conversation to me afterwards`,"park.go":`Snooze`,"park.long":`Snooze this conversation`,"park.hint":`Until the customer writes, or until:`,"park.until":`Snooze until {due}`,"park.options":`More options`,"park.due":`Until`,"park.workbin":`Keep for`,"park.onDue":`If the customer has not written by then`,"park.route":`Open it again`,"park.close":`Complete it`,"park.note":`Note for the next agent`,"park.send":`Send and snooze`,"done.parked":`Snoozed until {due}.`,"followUp.unanswered":`Not answered`,"followUp.action":`Check action`,"followUp.undelivered":`Not delivered`,"followUp.text":`Your reply`,"followUp.send":`Send reply`,"followUp.dismiss":`Dismiss`,"followUp.close":`Close`,"followUp.gone":`A colleague has already replied to this conversation or dismissed it.`,"followUp.channel":`Your reply starts a new conversation on the customer's channel.`,"followUp.email":`The customer gets your reply by email and in the chat window.`,"followUp.template":`The reply window has closed. You can only send an approved template.`,"followUp.no_email_address":`There is no email address to write to. The customer sees your reply only if they return to the chat.`,"followUp.no_public_url":`This service sends no email without a public URL. The customer sees your reply only if they return to the chat.`,"followUp.no_mail_server":`Email is not set up. The customer sees your reply only if they return to the chat.`,"followUp.email_bounced":`The email address was rejected. The customer sees your reply only if they return to the chat.`,"followUp.email_failed":`The last email could not be sent. If your reply fails too, the conversation is listed again.`,"followUp.session_open":`A later conversation with this customer is open. Reply there.`,"followUp.unconfigured":`The customer cannot be reached: the channel no longer exists, or the unit has no service.`,"followUp.opted_out":`The customer cannot be reached: they have opted out of messages on this channel.`,"followUp.blocked":`The customer cannot be reached while they are blocked.`,"followUp.reply_window_closed":`The customer cannot be reached: the reply window has closed, and the channel has no template.`,"workbin.resume":`Resume`,"workbin.resumeWhom":`Resume {name}`,"thread.title":`Earlier in this thread`,"tags.title":`Conversation tags`,"tags.add":`Add tag`,"line.overdue":`Overdue`,"sheet.overdue":`The reply to {name} is overdue.`,"list.compose":`Start a conversation`,"list.rejected":`Not saved: {name}`,"done.why":`Why?`,"done.whyLong":`Routing details`,"done.coach":`Monitor or coach`,"finish.spam":`Mark as spam`,"finish.noReply":`No reply needed`,"finish.send":`Send and complete`,"assign.go":`Assign`,"assign.title":`Assign this conversation`,"assign.me":`Assign to me`,"assign.find":`Find a colleague or team`,"assign.queue":`Team, unassigned`,"mention.title":`Colleagues`,"mention.hint":`Write an internal note. Type @ to notify a colleague.`,"mention.notifies":`Notifies {names}`,"sheet.replying":{one:`{names} is replying…`,other:`{names} are replying…`},"sheet.replyDue":`Reply by {due}`},{de:()=>I(()=>import(`./desk-de.js`),[],import.meta.url)})
,gc={commands:`Ctrl K`,keys:`?`,accept:`Alt A`,decline:`Alt N`,ready:`Alt R`,next:`Alt ↓`,previous:`Alt ↑`,nth:`Alt 1…9`,whisper:`Alt W`,transfer:`Alt T`,person:`Alt P`,finish:`Ctrl E`,part:`F6`,write:`Esc`,invite:`Alt I`,tag:`Alt G`,park:`Alt L`,sendAndPark:`Ctrl Enter`,sendAndComplete:`Ctrl Shift Enter`}
,_c=[`keys`,`nth`,`part`,`write`,`sendAndPark`,`sendAndComplete`]
,el=new sn(`localStorage`,`holdfast.desk.`)
,tl=W(el.get(`keys`)??{})
,X=e=>tl.value[e]??gc[e]
;function nl(e,t){let n=Object.keys(gc)
;if(t&&n.some(n=>n!==e&&X(n)===t))return!1;let{[e]:r,...i}=tl.value
;return tl.value=t&&t!==gc[e]?{...i,[e]:t}:i,el.set(`keys`,tl.value),!0}
var rl={ArrowDown:`↓`,ArrowUp:`↑`,Escape:`Esc`," ":`Space`}
;function il({key:e,code:t,altKey:n,ctrlKey:r,metaKey:i,shiftKey:a}){if(n&&r)return null;let o=/^[a-z0-9]$/i.test(e)?e:t.match(/^(?:Key|Digit)(.)$/)?.[1]??e
,s=rl[e]??(n?o:e)
,c=[(r||i)&&`Ctrl`,n&&`Alt`,a&&s.length>1&&`Shift`].filter(Boolean)
;return[...c,s.length===1&&c.length?s.toLocaleUpperCase(`en`):s].join(` `)}
function al(e){let t=il(e)
;if(!t)return null;let n=t.match(/^Alt ([1-9])$/)?.[1]
;if(n)return{name:`nth`,nth:Number(n)};let r=Object.keys(gc).find(e=>X(e)===t)
;return r?{name:r}:null}
function ol({tier:e,eligible:t,idle_s:n,levels:r}){if(e===0)return Y(`why.preferred`);let i=re(r)
;return[t>1?Y(`why.first`,{count:t,idle:cn(n)}):Y(`why.only`),i&&Y(`why.skills`,{skills:i}),e>1&&Y(`why.expanded`,{tier:e})].filter(Boolean).join(` `)}
function sl({mode:e,from:t,nick:r,session:i},a){if(e)return Y(`offer.${e}`,{name:t?D(k(t)):Y(`offer.colleague`)});let o=n(r,i)
;return Y(a,{name:a===`title.offer`?o:D(o)})}
function cl({offer:e,rings:t,onAccept:r,onDecline:i}){let{nick:a,service:o,queue:s,since:c,afterwards:l,agents:u=[],deadline:d,heard:p,mode:m,reasons:h,channel:g}=e
,_=e.note||e.summary||e.first
,v=Date.parse(d)
,b=Math.max(0,Math.ceil((v-rn.value)/1e3))
,x=n(a,e.session)
,C=[o&&y(o),S(s)].filter((e,t,n)=>e&&n.indexOf(e)===t)
,w=u.map(k).join(`, `)
,T=f(`span`,{class:`left`,children:[b,f(`span`,{class:`unseen`,children:[` `,Y(`offer.left`)]})]})
,ee=f(`div`,{class:`tide`,style:{"--t":(v-rn.value)/Math.max(1,v-p)}})
;return t?f(`li`,{class:`offer rings ${m||h?`explained`:``}`,"data-reservation":e.reservation,children:[f(`div`,{class:`row`,children:[f(`div`,{class:`grow`,children:[f(`b`,{dir:`auto`,children:x}),f(`p`,{class:`row small-text soft`,children:[g?f(ro,{channel:g}):f(ta,{size:`small`}),f(`span`,{class:`cut`,children:C.join(`, `)})]})]}),T]}),m&&f(`b`,{children:sl(e,`title.offer`)}),_&&f(`p`,{class:`first`,dir:`auto`,title:_,children:_}),l&&f(`p`,{class:`small-text`,children:Y(`offer.afterwards`)}),!l&&!m&&(c||w)&&f(`p`,{class:`small-text soft`,children:[c&&Y(`offer.waits`,{time:cn(_r(c))}),` `,w&&Y(`offer.before`,{names:D(w)})]}),h&&!m&&f(`p`,{class:`small-text soft why-me`,children:[f(`b`,{children:Y(`why.title`)}),` `,ol(h)]}),f(`div`,{class:`row`,children:[f(P,{primary:!0,class:`grow`,onClick:r,children:[Y(`offer.accept`),` `,f(`kbd`,{children:X(`accept`)})]}),f(P,{onClick:i,children:Y(`offer.decline`)})]}),ee]}):f(`li`,{class:`offer brief`,"data-reservation":e.reservation,children:[f(`b`,{class:`cut grow`,dir:`auto`,title:[C.join(`, `),_].filter(Boolean).join(`
`),children:m?`${Y(`invite.${m}`)}: ${x}`:x}),f(ro,{channel:g,bare:!0}),T,f(P,{small:!0,"aria-label":Y(`offer.acceptWhom`,{name:x}),onClick:r,children:Y(`offer.accept`)}),f(P,{bare:!0,small:!0,iconLabel:Y(`offer.declineWhom`,{name:x}),icon:J,onClick:i}),ee]})}
function ll(e,t,n){let r=e=>({consults:e,invitedAs:e.findLast(({agent:e})=>e===n)?.mode??null})
;switch(t.type){case`identified`:return{link:t};case`consult_requested`:return r([...e.consults,{consult:t.seq,mode:t.mode,target:t.target,agent:``}]);case`consult_offered`:case`consult_offer_ended`:return{};case`consult_accepted`:return r(e.consults.map(e=>e.consult===t.consult?{...e,agent:t.agent}:e));case`consult_ended`:return r(e.consults.filter(({consult:e})=>e!==t.consult));case`parked`:return{parked:t,overdue:null};case`unparked`:return{parked:null};case`inbox_changed`:return t.why===`routed`?{inbox:null}:{inbox:t,...t.state===`open`&&{parked:null},...!t.waiting_since&&{overdue:null}};case`seen`:return t.agent===n&&t.through>=e.mention?{mention:0}:{};case`completing`:return{completing:t};case`completion_canceled`:return{completing:null};case`linked`:return t.relation===`merged_into`?{mergedInto:t.linked_session}:{};case`tags_changed`:return t.of===`contact`?{}:{tags:[...new Set([...e.tags,...t.added])].filter(e=>!t.removed.includes(e))};case`rule_applied`:case`action`:case`follow_up_resolved`:return{};case`reply_deadline_missed`:return{overdue:t.kind}}}
var ul={link:null,consults:[],invitedAs:null,parked:null,inbox:null,completing:null,mergedInto:``,mention:0,wasMentioned:!1,tags:[],overdue:null,phase:`taking`,isClosed:!1,service:``,channel:``,queue:``,unit:``,thread:``,assigned:``,customer:0,nick:``,contact:{},data:{},email:null,identity:``,me:0,audience:`all`,here:new Map,since:null,last:null,read:0,disposition:``,closesAt:null,doneAt:``}
,dl=({phase:e,audience:t,invitedAs:n})=>e===`open`&&t===`all`&&!n
,fl=({inbox:e,isClosed:t})=>e?.why===`with_bot`&&!t
,pl=e=>e.overdue!==null&&dl(e)
,ml=({phase:e})=>e!==`done`&&e!==`reading`
;function hl(e,t){return e.inbox?{...e,phase:e.isClosed||e.completing?`done`:`open`,audience:`all`,invitedAs:null}:t&&(e.phase===`taking`||e.phase===`done`)?{...e,phase:`reading`}:e}
function gl(e,t){if(e.invitedAs===`consult`)return e;let n=e.inbox?e.inbox.waiting_since??null:t
;return{...e,since:e.isClosed||e.parked||!ml(e)?null:n}}
function _l(e,t,n){switch(t.type){case`created`:{let{service:e,channel:n=``,contact:r={},data:i={},identity:a=``,unit:o=``,thread:s=``}=t
;return{...ul,service:e,channel:n,unit:o,thread:s,contact:r,data:i,identity:a}}case`joined`:return au(e,t.party,n);case`left`:return ou(e,t,n);case`away`:case`back`:return{...e,here:uu(e.here,t.party,{away:t.type===`away`})};case`message`:return su(e,t);case`notice`:return lu(e,t);case`attachment_pending`:return su(e,{...t,type:`message`,text:t.name??``});case`message_edited`:return tu(e,t.of,t.text,t.seq);case`message_deleted`:return tu(e,t.of,``);case`message_redacted`:return t.field?e:nu(e,t);case`reaction`:return t.emoji?{...e,last:{seq:t.seq,text:t.emoji,at:t.at,by:t.by??0}}:e;case`data`:return{...e,data:du(e.data,t.set,t.removed)};case`delivery_target_added`:return t.kind===`email`?{...e,email:{target:t.target,address:t.address??``}}:e;case`delivery_target_removed`:return t.target===e.email?.target?{...e,email:null}:e;case`note`:return t.mentions?.includes(n)?{...e,mention:t.seq,wasMentioned:!0}:e;case`transferred`:return e.inbox&&`step`in t.to?eu({...e,inbox:null,parked:null},t.at):e;case`idle_alert`:return{...e,closesAt:t.closes_at};case`queued`:return{...e,queue:t.queue};case`assigned`:return ru(e,t,n);case`disposition`:return{...e,disposition:t.code};case`closed`:{let t=e.phase===`open`?`wrap-up`:e.phase
;return{...e,isClosed:!0,phase:t,since:null,closesAt:null,parked:null,overdue:null,completing:null}}case`concluded`:{let r=t.agent===e.assigned?{...e,assigned:``}:e
;return t.agent===n?eu(r,t.at):r}case`stopped`:return eu(e,t.at);case`identified`:case`consult_requested`:case`consult_offered`:case`consult_offer_ended`:case`consult_accepted`:case`consult_ended`:case`parked`:case`unparked`:case`inbox_changed`:case`seen`:case`completing`:case`completion_canceled`:case`linked`:case`rule_applied`:case`action`:case`tags_changed`:case`follow_up_resolved`:case`reply_deadline_missed`:return iu(e,t,n);default:return t.type,e}}
var eu=(e,t)=>e.phase===`done`?e:{...e,phase:`done`,since:null,closesAt:null,doneAt:t}
,tu=(e,t,n,r)=>e.last&&e.last.seq===t?{...e,last:{...e.last,text:n,...r&&{edit:r}}}:e
;function nu(e,{of:t,ranges:n}){let{last:r}=e
,i=r&&(r.edit??r.seq)===t
;return{...e,last:i?{...r,text:c(r.text,n)}:r}}
function ru(e,t,n){let r={...e,assigned:t.agent}
;return t.agent===n?{...r,phase:e.isClosed?`wrap-up`:`open`}:r}
function iu(e,t,n){let r={...e,...ll(e,t,n)}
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
;if(t.kind===`read`)return n===e.me&&n?{...e,read:Math.max(e.read,t.read)}:e;if(t.kind===`file`&&t.attachment)return e.last?.text?e:tu(e,t.attachment,t.name);if(t.kind===`file`)return su(e,{...t,type:`message`,text:t.name});if(t.kind!==`nick`)return fs(t)?{...e,closesAt:null}:e;let{nick:r}=t
,i=uu(e.here,n,{nick:r})
;return{...e,here:i,nick:n===e.customer?r:e.nick}}
function uu(e,t,n){let r=e.get(t)
;return r?new Map(e).set(t,{...r,...n}):e}
function du(e,t={},n=[]){let r={...e,...t}
;for(let e
 of n)delete r[e];
return r}
var fu=W(document.hasFocus())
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
,ed=W(!1)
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
,s=i&&a>(r?.count??0)?ad(Y(`notify.reply`,{name:D(t)}),{tag:e},o):r?.note
;n.set(e,{count:a,note:s})
}}
,i=K(()=>{let t=od(e)
;pe(()=>r(t))
})
;return()=>{i(),r([])
}}
var cd=(e,t,n=``)=>`data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${tt}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${n}</svg>`)}`
,ld={calm:cd(`#0b5f74`,`#fff`),unread:cd(`#0b5f74`,`#fff`,`<circle cx="19" cy="5" r="5" fill="#f3b766"/>`),rings:cd(`#d23a2b`,`#fff`)}
;function ud(e,t){document.title!==t&&(document.title=t);
let n=document.querySelector(`link[rel="icon"]`)
;n&&n.href!==ld[e]&&(n.href=ld[e])
}
var dd=class{constructor(e){this.isFirst=!navigator.locks,this.id=nt(),this.looked=new Set,this.ended=new AbortController;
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
,pd=new sn(`localStorage`,`holdfast.desk.`)
,md={off:0,low:.06,full:.25}
,hd=W(pd.get(`loudness`)??`full`)
;function gd(){typeof Notification<`u`&&Notification.permission==="default"&&Notification.requestPermission()
}
function _d(e){let t=new dd(e.agent)
,n=new Map
,r=new AbortController
;for(let e
 of[`pointerdown`,`keydown`])window.addEventListener(e,td,{signal:r.signal});
let i=n=>{let r=(Date.parse(n.deadline)-e.time())/1e3
,i=t.isFirst?rd(r,md[hd.peek()]):()=>{}
,a=t.isFirst&&!t.isLookedAt?ad(sl(n,`notify.offer`),{body:n.service??n.queue,tag:n.reservation}):null
;return()=>{i(),a?.close()
}}
,a=K(()=>{let t=e.offers.value
;for(let e
 of t)n.has(e.reservation)||n.set(e.reservation,i(e));
for(let[e,r]
of n)t.some(t=>t.reservation===e)||(r(),n.delete(e))
})
,o=V(()=>e.held.value.filter(t=>!fu.value||t!==e.current.value).reduce((e,t)=>e+t.unread.value,e.lists.unread.value.length))
,s=o.peek()
,c=0
,l=K(()=>{let n=o.value
;n>s&&e.isSettled&&t.isFirst&&Date.now()-c>fd&&(c=Date.now(),id(md[hd.peek()])),s=n
})
,u=sd(e,t)
,d=V(()=>e.held.value.filter(({facts:e})=>pl(e.value)).length)
,f=d.peek()
,p=K(()=>{d.value>f&&e.isSettled&&t.isFirst&&id(md[hd.peek()]),f=d.value
})
,m=K(()=>{let[t]=e.offers.value
;if(t)return ud(`rings`,sl(t,`title.offer`));let n=o.value
;ud(n?`unread`:`calm`,n?Y(`title.unread`,{count:n}):Y(`title.calm`))
})
;return()=>{for(let e
 of[a,l,u,p,m,...n.values()])e();
r.abort(),t.stop()
}}
var Q=b({views:`Views`,"view.mine":`Mine`,"view.follow_up":`Follow-up`,"view.all":`All`,"empty.mine":`Nothing is assigned to you. New work is under Team.`,"empty.follow_up":`No conversations need a follow-up.`,partial:`This list may be incomplete at the moment.`,"status.waiting":`Waiting`,"status.active":`Active`,"status.wrap_up":`Wrap-up`,"status.unassigned":`Unassigned`,"status.parked":`Snoozed`,"status.follow_up":`Needs follow-up`,"status.closed":`Completed`,select:`Select {name}`,"select.all":`Select all`,selected:`{count} selected`,actions:`Actions for the selection`,take:`Take`,assign:`Assign`,tag:`Tag`,close:`Complete`,"assign.title":{one:`Assign {count} conversation`,other:`Assign {count} conversations`},"assign.hint":`Snoozed conversations move to this agent and stay snoozed.`,"assign.how":`Handover`,"assign.offer":`Offer now, then to colleagues`,"assign.keep":{one:`Keep for them for {count} hour`,other:`Keep for them for {count} hours`},"assign.kept":`They return to the queue after that time, or when the customer writes. Reply deadlines stop. Live chats cannot wait, and are offered now.`,"tag.title":{one:`Tag {count} conversation`,other:`Tag {count} conversations`},"tag.name":`Tag`,"close.title":{one:`Complete {count} conversation`,other:`Complete {count} conversations`},"close.hint":`Open chats end for the customer too, and unanswered ones move to Needs follow-up. Selected follow-ups are dismissed. That cannot be undone, except in the team inbox.`,"close.none":`None`,results:`Results`,"results.running":`Working on {number} of {total}…`,"results.done":`{done} of {total} succeeded`,"results.hide":`Hide results`,"done.taken":`Taken`,"done.transferred":`Transferred to {name}`,"done.offered":`Queued for {name}, or else the next available agent`,"done.moved":`Kept for {name}`,"done.tagged":`Tagged {name}`,"done.closed":`Completed`,"done.dismissed":`Follow-up dismissed`,"done.left":`Still open, because a colleague is in it`,"failed.notYours":`Take this conversation first.`,"failed.taken":`{name} has taken this conversation in the meantime.`,"failed.woken":`This conversation is no longer snoozed.`,"failed.ended":`This conversation has already ended.`,"failed.target":`This queue or agent cannot serve the conversation.`,unreadable:`Take this conversation to read it.`,withBot:`With the bot`,"withBot.hint":`Your reply takes over.`,takeOver:`Take over`,reopen:`Reopen`,loading:`Loading…`,pages:`List pages`,page:`Page {number}`,"page.empty":`This page has no entries.`,previous:`Previous`,next:`Next`,"contacts.search":`Search`,"contacts.example":`Name, email, phone or customer number`,"contacts.count":{one:`{count} contact`,other:`{count} contacts`},"contacts.paged":`This list is unsorted, because there are too many contacts. Search to find a person.`,"contacts.first":`The first {count} matches. Type more to narrow them.`,"contacts.none":`No contacts match.`,"contacts.empty":`No contacts yet. Customers appear here when they identify themselves, or when an admin imports them.`,"contacts.type":`Type the start of a name, or an email address, phone number or customer number.`,"view.team":`Team`,"view.open":`Open`,"view.snoozed":`Snoozed`,"view.go":`Go to {name}`,"empty.team":`Nobody is waiting for the team.`,"empty.open":`No conversations are open.`,"empty.snoozed":`No conversations are snoozed.`,"empty.filtered":`Nothing in this list matches.`,omitted:`Live chats not shown: {count}.`,"group.queued":`In the queue`,"group.live":`Live chats`,"group.mentions":`Mentions`,"group.waiting":`Needs reply`,"group.bot":`With the bot`,"group.answered":`Replied`,"group.snoozed":`Snoozed`,"group.follow_up":`Needs follow-up`,"status.open":`Open`,"status.late":`Waiting over {time}`,"status.overdue":`Overdue`,mentioned:`Mentioned`,unread:`Unread`,more:`Show more`,search:`Search this list`,"search.all":`Search all conversations`,filter:`Filter`,"filter.state":`Status`,"filter.queue":`Queue`,"filter.service":`Service`,"filter.channel":`Channel`,"filter.agent":`Agent`,"filter.unit":`Unit`,"filter.tag":`Tag`,checked:`Only the first {count} conversations were checked. Show more checks the next ones.`,"filter.web":`Web chat`,"filter.any":`Any`,"filter.remove":`Remove filter: {label}`,"select.none":`Clear selection`,spam:`Spam`,"done.assigned":`Assigned to {name}`,undo:`Undo`,"done.undone":`Open again`,"done.merged":`Merged into another conversation`,"merge.open":`Open that conversation`,"reopen.silently":`Reopen without a message`,"note.add":`Add a note`,"note.text":`Internal note`,merge:`Merge`,"merge.title":`Merge into another email`,"merge.hint":`This conversation closes. Its messages and later replies appear in the one that you choose. A merge cannot be undone.`,"merge.none":`This customer has no other open email on this channel.`,"merge.confirm":`{source} and {target} are the same person. Replies go only to {target}.`,"merge.unverified":`{address} (not verified)`,"done.spam":`Marked as spam`,conversation:`Conversation`,gone:`This conversation does not exist, or you do not have access to it.`,erased:`This conversation was erased. Its messages and files no longer exist.`},{de:()=>I(()=>import(`./inbox-de.js`),[],import.meta.url)})
;function ef(e,{consult:t,mode:n,agent:r}){let i=e.facts.value.consults.some(e=>!e.agent&&`agent`in e.target&&e.target.agent===r)
,a=(e,t)=>({name:e,label:Y(`colleague.${e}Whom`,{name:k(r)}),run:t})
;return[...n===`consult`&&!i?[a(`conference`,()=>e.request({op:`consult`,agent:r,mode:`conference`}))]:[],a(`transfer`,()=>e.request({op:`transfer`,agent:r})),a(`remove`,()=>e.request({op:`end_consult`,consult:t}))]}
function tf({one:e,consult:t}){let n=[`consult`,`transfer`,`end_consult`].some(t=>e.isPending(t))
;return f(`div`,{class:`colleague-actions`,role:`group`,"aria-label":k(t.agent),children:ef(e,t).map(({name:e,label:t,run:r})=>f(P,{small:!0,title:t,disabled:n,onClick:r,children:Y(`colleague.${e}`)},e))})}
function nf({one:e,consult:{consult:t,mode:n,target:r}}){let i=hs(r)
;return f(`li`,{children:[f(na,{icon:ge}),f(`span`,{class:`grow cut`,children:i}),f(`span`,{class:`small-text soft`,children:Y(`people.invited.${n}`)}),dl(e.facts.value)&&f(P,{bare:!0,small:!0,"aria-label":Y(`colleague.cancelWhom`,{name:i}),onClick:()=>e.request({op:`end_consult`,consult:t}),children:Y(`notes.later`)})]})}
var rf=U(async()=>(await I(async()=>{let{InviteDialog:e}=await import(`./collaboration-InviteDialog.js`)
;return{InviteDialog:e}},__vite__mapDeps([0,1,2]),import.meta.url)).InviteDialog)
,af=U(async()=>(await I(async()=>{let{Articles:e}=await import(`./assist-assist.js`)
;return{Articles:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).Articles)
,of=U(async()=>(await I(async()=>{let{AssistBar:e}=await import(`./assist-assist.js`)
;return{AssistBar:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).AssistBar)
,sf=U(async()=>(await I(async()=>{let{Summary:e}=await import(`./assist-assist.js`)
;return{Summary:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).Summary)
,cf=U(async()=>(await I(async()=>{let{Translation:e}=await import(`./assist-assist.js`)
;return{Translation:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).Translation)
,lf=U(async()=>(await I(async()=>{let{ActionCards:e}=await import(`./actions-actions.js`)
;return{ActionCards:e}},__vite__mapDeps([10,11,1,2,12,13,14]),import.meta.url)).ActionCards)
,uf=U(async()=>(await I(async()=>{let{ActionPanel:e}=await import(`./actions-actions.js`)
;return{ActionPanel:e}},__vite__mapDeps([10,11,1,2,12,13,14]),import.meta.url)).ActionPanel)
,df=U(async()=>(await I(async()=>{let{Tools:e}=await import(`./email-email.js`)
;return{Tools:e}},__vite__mapDeps([15,1,2,4,5,6,7,8,16,17]),import.meta.url)).Tools)
,ff=U(async()=>(await I(async()=>{let{NewMessage:e}=await import(`./email-email.js`)
;return{NewMessage:e}},__vite__mapDeps([15,1,2,4,5,6,7,8,16,17]),import.meta.url)).NewMessage)
,pf=U(async()=>(await I(async()=>{let{ReplyRecipients:e}=await import(`./email-email.js`)
;return{ReplyRecipients:e}},__vite__mapDeps([15,1,2,4,5,6,7,8,16,17]),import.meta.url)).ReplyRecipients)
,mf=U(async()=>(await I(async()=>{let{KeyList:e}=await import(`./commands-KeyList.js`)
;return{KeyList:e}},__vite__mapDeps([18,1,2,19]),import.meta.url)).KeyList)
,hf=U(async()=>(await I(async()=>{let{Palette:e}=await import(`./commands-Palette.js`)
;return{Palette:e}},__vite__mapDeps([20,1,2,21,5,6,7,22,4,8,23,19]),import.meta.url)).Palette)
,gf=U(async()=>(await I(async()=>{let{ParkDialog:e}=await import(`./parking-ParkDialog.js`)
;return{ParkDialog:e}},__vite__mapDeps([24,1,2]),import.meta.url)).ParkDialog)
,_f=U(async()=>(await I(async()=>{let{AwayDialog:e}=await import(`./list-AwayDialog.js`)
;return{AwayDialog:e}},__vite__mapDeps([25,1,2]),import.meta.url)).AwayDialog)
,ep=U(async()=>(await I(async()=>{let{BulkBar:e}=await import(`./inbox-BulkActions.js`)
;return{BulkBar:e}},__vite__mapDeps([26,1,2,27]),import.meta.url)).BulkBar)
,tp=U(async()=>(await I(async()=>{let{Reply:e}=await import(`./followUps-Reply.js`)
;return{Reply:e}},__vite__mapDeps([28,1,2,4,5,6,7,8,16,17,29]),import.meta.url)).Reply)
,np=U(async()=>(await I(async()=>{let{AfterClose:e}=await import(`./corrections-AfterClose.js`)
;return{AfterClose:e}},__vite__mapDeps([30,1,2,31]),import.meta.url)).AfterClose)
,rp=U(async()=>(await I(async()=>{let{MergeDialog:e}=await import(`./corrections-MergeDialog.js`)
;return{MergeDialog:e}},__vite__mapDeps([32,1,2,4,5,6,7,8,31]),import.meta.url)).MergeDialog)
,ip=U(async()=>(await I(async()=>{let{Routing:e}=await import(`./routing-Routing.js`)
;return{Routing:e}},__vite__mapDeps([33,34,1,2,35]),import.meta.url)).Routing)
,ap=U(async()=>(await I(async()=>{let{Finder:e}=await import(`./search-search.js`)
;return{Finder:e}},__vite__mapDeps([36,1,2,4,5,6,7,8,21,22,23,37]),import.meta.url)).Finder)
,op=U(async()=>(await I(async()=>{let{ItemSheet:e}=await import(`./search-search.js`)
;return{ItemSheet:e}},__vite__mapDeps([36,1,2,4,5,6,7,8,21,22,23,37]),import.meta.url)).ItemSheet)
,sp=U(async()=>(await I(async()=>{let{Matches:e}=await import(`./search-search.js`)
;return{Matches:e}},__vite__mapDeps([36,1,2,4,5,6,7,8,21,22,23,37]),import.meta.url)).Matches)
,cp=U(async()=>(await I(async()=>{let{RecordDetails:e}=await import(`./search-search.js`)
;return{RecordDetails:e}},__vite__mapDeps([36,1,2,4,5,6,7,8,21,22,23,37]),import.meta.url)).RecordDetails)
,lp=U(async()=>(await I(async()=>{let{Directory:e}=await import(`./inbox-Directory.js`)
;return{Directory:e}},__vite__mapDeps([38,1,2,21,5,6,7,22,4,8,23,27]),import.meta.url)).Directory)
,up=U(async()=>(await I(async()=>{let{Earlier:e}=await import(`./side-Earlier.js`)
;return{Earlier:e}},__vite__mapDeps([39,1,2]),import.meta.url)).Earlier)
,dp=U(async()=>(await I(async()=>{let{SavedViews:e}=await import(`./preferences-SavedViews.js`)
;return{SavedViews:e}},__vite__mapDeps([40,1,2,41]),import.meta.url)).SavedViews)
,fp=U(async()=>(await I(async()=>{let{SaveView:e}=await import(`./preferences-SavedViews.js`)
;return{SaveView:e}},__vite__mapDeps([40,1,2,41]),import.meta.url)).SaveView)
,pp=U(async()=>(await I(async()=>{let{NotificationsDialog:e}=await import(`./preferences-Notifications.js`)
;return{NotificationsDialog:e}},__vite__mapDeps([42,1,2,41,43,44]),import.meta.url)).NotificationsDialog)
,mp=[`mine`,`team`,`open`,`snoozed`,`follow_up`,`all`]
,$=V(()=>[...mp,`contacts`].find(e=>e===o.value.view)??`mine`)
,hp=()=>matchMedia(`(max-width: 720px)`).matches
;function gp(e){let t=Object.keys(o.peek()).filter(e=>e!==`open`||hp())
;return{...Object.fromEntries(t.map(e=>[e,``])),view:e}}
var _p={waiting:`team`,parked:`snoozed`}
;function em(){let[e,t=``,n]=location.hash.slice(1).split(`/`)
;e===`contacts`&&N(gp(e)),e===`inbox`&&N({...gp(_p[t]??t),...n&&{open:n}})
}
em(),addEventListener(`hashchange`,em);
var tm={mine:nn,team:sa,open:oe,snoozed:ge,follow_up:lr,all:ln}
,nm=({queue:e})=>G.value||!!A.value?.queues.some(t=>t.pull&&t.queue===e)
,rm=e=>e.board.value?.waiting.filter(t=>nm(t)&&!e.isActive(t.session))??[]
;function im(e){let{queues:t=[],unattended:n=0,follow_ups:r=0}=e.board.value??{}
,{waiting:i,answered:a,filing:o}=e.order.value
,s=e.lists.assigned.value.filter(({status:e,unread:t,mentioned:n})=>e!==`parked`||t||n)
;return{mine:i.length+a.length+o.length+s.length,team:t.filter(nm).reduce((e,t)=>e+t.waiting,n),follow_up:r}}
function am({desk:e}){let t=im(e)
,n=e.lists.unread.value.length>0||e.order.value.waiting.length>0
,r=G.value||!!e.board.value?.unattended||ie()
;return f(`nav`,{class:`inbox-views`,"aria-label":Q(`views`),children:[mp.filter(e=>e!==`open`||r).map(e=>{let r=tm[e]
;return f(`a`,{...ea(gp(e)),"aria-current":e===$.value?`true`:void 0,children:[f(r,{}),f(`span`,{class:`cut`,children:Q(`view.${e}`)}),!!t[e]&&f(`span`,{class:e===`mine`&&n?`count`:`number`,children:t[e]})]},e)}),T()&&f(dp,{})]})}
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
;return{value:`agent ${t}`,label:hi(e),hint:[re(r),i.map(S).join(`, `)].filter(Boolean).join(` · `),target:{agent:t},status:_t(e)||dm(e),disabled:cm(e),warning:sm(e)?``:Y(`transfer.agentAway`,{name:D(n||t)})}}
function dm({state:e,load:t,capacity:n}){return e===`signed_out`?Y(`invite.signedOut`):e!==`ready`&&e!==`not_ready`?``:`${Y(e===`ready`?`own.ready`:`own.notReady`)} · ${Y(`invite.load`,{load:t,capacity:n})}`}
function fm(e,t){let n=la.value?sr.value?.[e]:void 0
,r=n??t.some(t=>t.queues.includes(e)&&sm(t))
,i=n??t.filter(({state:t,queues:n})=>t===`ready`&&n.includes(e)).length
;return{value:`queue ${e}`,label:S(e),hint:Y(`transfer.queue`),target:{queue:e},status:Y(`invite.available`,{count:i}),disabled:!1,warning:r?``:Y(`transfer.queueAway`)}}
function pm(e){return e.code===`not_signed_in`?Y(`invite.notSignedIn`):e.code===`at_capacity`?Y(`invite.atCapacity`):pr(e)}
var mm=5
;async function hm(e,t,n){let r=[]
,i=``
;for(let t=0
;t<mm&&(t===0||i);t+=1){let t=await R(`GET /v1/threads/{thread}`,{path:{thread:e},query:{through:n,cursor:i}})
;r.push(...t.records),i=t.cursor??``
}let a=r.findIndex(e=>e.session===t)
;return(a<0?r:r.slice(0,a)).reverse()}
function gm({one:e,thread:t}){let{data:n}=ri(()=>hm(t,e.session,e.through),e.session)
;return n.value?.length?f(`nav`,{class:`thread row`,"aria-label":Y(`thread.title`),children:[f(`span`,{class:`small-text soft`,children:Y(`thread.title`)}),n.value.map(t=>f(P,{bare:!0,small:!0,"aria-current":e.past.value?.session===t.session?`true`:void 0,onClick:()=>e.past.value=t,children:[he(t.started),` `,ua(t.started)]},t.session))]}):null}
var _m={session:``,nick:``,status:`active`,at:``,service:``,queue:null,channel:null,agent:null,workbin:null,tags:[],overdue:!1,readable:!0,unread:!1,mentioned:!1,undelivered:!1}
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
,l=t.state===`late`&&e.status===`waiting`&&tr(e.at).heat===`hot`
,u=t.state===`overdue`&&e.overdue
,d=l||u?t.state:e.status
,f={tag:s.find(e=>e===t.tag),state:d,queue:a,service:o,agent:c,channel:e.channel??`web`,unit:F(o)?.unit}
,p=[n,r,i?.text,a&&S(a),c&&k(c),...s.map(te)]
,m=H(t.text??``).split(/\s+/)
;return oh.every(e=>!t[e]||t[e]===f[e])&&m.every(e=>H(p.join(` `)).includes(e))}
var uh=[`queued`,`live`,`mentions`,`waiting`,`bot`,`answered`,`snoozed`,`follow_up`]
;function dh(e,t){return t&&e.mentioned?`mentions`:e.status===`open`?nh(e)?`waiting`:e.inbox?.with_bot?`bot`:`answered`:e.status===`parked`?t&&e.unread?`waiting`:`snoozed`:e.status===`follow_up`?`follow_up`:e.status===`waiting`?`queued`:`live`}
function fh(e,t){let n=e=>Date.parse(nh(e)??e.inbox?.last_activity??``)||0
,r=[...new Map(e.map(e=>[e.session,e])).values()].sort((e,t)=>n(e)-n(t))
;return uh.map(e=>[e,r.filter(n=>dh(n,t)===e)]).filter(([,e])=>e.length>0)}
var ph=3e5
;function mh({desk:e,session:t,name:n,channel:r,class:i,badges:a,wait:o,time:s,children:c}){let l=e.chosen.value===t
;return f(`li`,{class:`listed`,children:[f(`a`,{class:`line ${i} ${l?`here`:``}`,"aria-current":l?`true`:void 0,"data-session":t,...ea({open:t},()=>e.choose(t)),children:[f(uo,{channel:r??void 0}),f(`span`,{class:`name`,children:[f(`b`,{class:`cut`,dir:`auto`,children:n}),a]}),o?f(hh,{...o}):f(`span`,{class:`time`,children:s}),c]}),f(`label`,{class:`select`,children:f(`input`,{type:`checkbox`,"aria-label":Q(`select`,{name:n}),checked:e.bulk.selected.value.includes(t),onChange:({currentTarget:n})=>e.bulk.select([t],n.checked)})})]})}
function hh({since:e,due:t,isOverdue:n}){let r=Date.parse(e)
,i=n?1:(rn.value-r)/(t?Date.parse(t)-r:ph)
,a=i>=1?`hot`:i>=2/3?`warm`:``
;return f(B,{children:[f(`span`,{class:`time wait ${a}`,children:cn(_r(e))}),f(`span`,{class:`tide ${a}`,style:{"--t":i.toFixed(2)}})]})}
var gh=({agent:e,workbin:t})=>e?oa(e):t?mt(t):``
;function _h({session:e,readable:t,status:n,preview:r}){let i=L(null)
,a=t&&!r&&(n!==`follow_up`||G.value||ie())
;return q(()=>{let t=a
;return ho(e,()=>t).then(e=>{t&&(i.value=e),t&&e?.isSample&&(ao.value=!0)
}),()=>{t=!1
}},[e,a,n===`unassigned`,ma.value]),i.value}
function eg({desk:e,entry:t,found:r}){let{session:i,status:a,queue:o,channel:s,preview:c,overdue:l}=t
,u=_h(t)
,d=t.subject||u?.subject
,p=nh(t)
,m=th(t,e.agent)
,h=e.chosen.value!==i&&e.store.get(`session.${i}.draft.all`)
,g=[o?S(o):y(t.service),...t.tags.map(te)]
,_=r?.result||t.inbox?.with_bot&&Q(`withBot`)||(r||a===`wrap_up`)&&Q(`status.${a}`)
;return f(mh,{desk:e,session:i,name:n(ar(t.nick)||ar(u?.nick)||r?.alias,i),channel:s,class:`${m?`unread`:``} ${r?`hit`:``}`,wait:p?{since:p,due:t.inbox?.reply_by,isOverdue:l}:null,time:f(`time`,{dateTime:rh(t),children:r?.time??j(rh(t))}),badges:f(B,{children:[t.mentioned?f(`span`,{class:`count mention`,children:Q(`mentioned`)}):m&&f(`span`,{class:`dot on`,children:f(`span`,{class:`unseen`,children:Q(`unread`)})}),t.undelivered&&f(`span`,{class:`overdue`,children:Y(`followUp.undelivered`)}),t.action_unknown&&f(`span`,{class:`overdue`,children:Y(`followUp.action`)}),l&&f(`span`,{class:`overdue`,children:Y(`line.overdue`)})]}),children:[d&&f(`span`,{class:`last subject cut`,dir:`auto`,children:d}),r?.snippets||t.readable&&f(`span`,{class:`last opening cut`,dir:`auto`,children:[h?f(`b`,{class:`draft`,children:[Y(`line.draft`),` `]}):c?.from_customer===!1&&f(lr,{size:`small`}),h||(c??u)?.text]}),f(`span`,{class:`details`,children:[f(ro,{channel:s??void 0,bare:!0}),f(`span`,{class:`cut grow`,children:g.filter(Boolean).join(` · `)}),f(`span`,{class:`cut end`,children:[_,($.value!==`mine`||t.agent!==e.agent)&&gh(t)].filter(Boolean).join(` · `)})]})]})}
var tg=`finish`
,ng=`finish-menu`
;function rg({one:e}){return f(`span`,{class:`own complete`,children:[f(P,{small:!0,icon:_,"aria-label":Y(`finish.go`),disabled:e.isPending(`conclude`),onClick:ig,children:f(`span`,{class:`word`,children:Y(`finish.go`)})}),f(h,{id:ng,label:Y(`finish.long`),icon:C,form:!0,children:f(ag,{one:e})})]})}
var ig=()=>document.querySelector(`#${tg}`)?.requestSubmit()
;function ag({one:e}){let{service:t,disposition:n,phase:r}=e.facts.value
,a=L(``)
,o=function(e){return(A.value?.services.find(t=>t.service===e)?.dispositions??[]).map(e=>({value:e,label:it(e)}))}(t)
,s=e.draft(`result`)
,c=e.draft(`finish`)
,u=e.isPending(`conclude`)
,d=t=>{let n=String(new FormData(t).get(`disposition`)??``).trim()
,r=l(o,n)
;if(t.closest(`[popover]`)?.togglePopover(!!n&&o.length>0&&!r),n&&o.length&&!r){let e=o.map(({label:e})=>D(e)).slice(0,8)
;a.value=Y(`finish.unknown`,{name:D(n),names:e.join(`, `)});
return}let i=r?.value??n
,s=String(new FormData(t).get(`note`)??``).trim()
;e.complete({...i?{disposition:i}:{},...s?{note:s}:{}})
}
;return f(`form`,{id:tg,class:`conclude`,hidden:r===`done`,onSubmit:e=>{e.preventDefault(),r!==`done`&&d(e.currentTarget)
},children:[f(et,{name:`disposition`,label:Y(`finish.result`),choices:o,text:s.value,hint:n&&it(n),onText:e=>{s.value=e,a.value=``
},trouble:a.value}),f(m,{label:Y(`finish.note`),name:`note`,lines:2,value:c.value,onInput:({currentTarget:e})=>c.value=e.value}),e.hasModel&&f(sf,{session:e.session,note:c,isAutomatic:r===`wrap-up`}),f(P,{type:`submit`,primary:!0,icon:_,disabled:u,children:[u?at(`talk.sending`):Y(`finish.go`),` `,f(`kbd`,{children:X(`finish`)})]}),F(t)?.inbox&&f(`div`,{class:`row`,children:[f(P,{bare:!0,small:!0,disabled:u,popovertarget:`finish-menu`,onClick:()=>e.complete({dismiss:!0}),children:Y(`finish.noReply`)}),f(P,{bare:!0,small:!0,icon:i,disabled:u,popovertarget:`finish-menu`,onClick:()=>e.complete({spam:!0}),children:Y(`finish.spam`)})]})]})}
function og({desk:e,one:t}){let{phase:n,isClosed:r,audience:i,invitedAs:a,service:o,completing:s,inbox:c}=t.facts.value
;return n===`taking`?f(`p`,{class:`done`,children:Y(`done.taking`,{name:D(t.name)})}):n===`wrap-up`&&i===`all`&&!a?f(`div`,{class:`done wrap-up`,children:[f(`p`,{children:Y(`done.file`)}),f(ag,{one:t})]}):s?f(lg,{desk:e,one:t,text:Q(s.outcome===`spam`?`done.spam`:`done.closed`),children:f(P,{disabled:e.pulling.value.has(t.session),onClick:()=>void e.pull(t.session,c?.assignee),children:Q(`undo`)})},`completing`):r?f(B,{children:[T()&&f(np,{desk:e,one:t}),f(sg,{desk:e,one:t})]}):o?f(cg,{desk:e,one:t}):null}
function sg({desk:e,one:t}){let n={session:t.session}
,{disposition:r,phase:i,mergedInto:a}=t.facts.value
,{error:o,run:s}=gn()
,c=L(null)
,l=ht(()=>e.board.value?.follow_ups).value
,u=i===`reading`||$.value===`follow_up`
,{data:d,problem:p}=ri(async()=>u?R(`GET /v1/follow-ups/{session}`,{path:n}):null,`${u}`,`${l} ${t.model.events.value.length}`)
;if(d.value&&d.value.entry.reason!==`action`)return f(tp,{desk:e,one:t,title:Y(`followUp.${d.value.entry.reason}`),reach:p.value?void 0:d.value.reach,problem:p.value?.details,onClose:()=>e.choose(null)});if(a)return f(lg,{desk:e,one:t,text:Q(`done.merged`),children:!e.only&&f(P,{onClick:()=>e.choose(a),children:Q(`merge.open`)})});if(c.value)return f(tp,{desk:e,one:t,reach:c.value,isReopening:!0,onClose:()=>c.value=null});let m=async()=>c.value=await R(`GET /v1/records/{session}/reach`,{path:n})
;return f(lg,{desk:e,one:t,text:r?Y(`done.as`,{result:D(it(r))}):Y(`done.done`),children:[!e.only&&f(P,{onClick:()=>void s(m),children:Q(`reopen`)}),f(_i,{text:o.value})]})}
function cg({desk:e,one:t}){let{session:n}=t
,{parked:r,assigned:i,queue:a,phase:o}=t.facts.value
,s=ri(()=>R(`GET /v1/inbox/{session}`,{path:{session:n}}),n,`${r?.seq} ${i} ${a}`).data.value
,c=s&&[Q(`status.${s.status}`),gh(s)].filter(Boolean).join(` · `)
,l=!!r||s?.status===`parked`
,u=G.value&&!e.only&&(o===`reading`||$.value!==`mine`)
,d=M()&&(l||u||s?.status===`waiting`&&nm(s))
,p=pn(`inbox`,`watch`,e.isServing)
;return f(lg,{desk:e,one:t,text:r?Y(`done.parked`,{due:j(r.due)}):c??``,children:[u&&f(B,{children:[f(P,{bare:!0,title:Y(`done.whyLong`),onClick:()=>t.dialog.value=`routing`,children:Y(`done.why`)}),f(`a`,{class:`button`,...p,href:`${p.href}?monitor=${n}`,children:Y(`done.coach`)})]}),d&&f(P,{primary:o===`reading`,disabled:e.pulling.value.has(n),onClick:()=>void e.pull(n,i),children:l?Y(`workbin.resume`):Q(i?`takeOver`:`take`)})]})}
function lg({desk:e,one:t,text:n,children:r}){let i=gr(null)
,a=t.facts.value.phase===`done`
;return q(()=>{a&&document.activeElement===document.body&&i.current?.querySelector(`button`)?.focus()
},[]),f(`div`,{ref:i,class:`done row`,children:[f(`span`,{class:`grow`,children:n}),a&&f(ug,{desk:e,one:t,primary:!0}),a&&f(P,{onClick:()=>e.close(t.session),children:Y(`done.close`)}),r]})}
function ug({desk:e,one:t,primary:r=!1}){let i=e.conversations.value.get(e.order.value.waiting[0]??``)
,a=e.lists.listed.value.filter(({session:e,status:n})=>e!==t.session&&n===`open`)
,o=a.find(({session:t})=>t===e.lists.near(1))??a[0]
,s=i??(o&&{session:o.session,name:n(o.nick,o.session)})
;return!s||e.only?null:f(P,{primary:r,small:!r,class:`next`,onClick:()=>e.choose(s.session),children:f(`span`,{class:`cut`,children:Y(`done.next`,{name:D(s.name)})})})}
var dg=(e,t)=>{switch(e.type){case`queued`:case`offered`:case`away`:case`back`:case`stopped`:return null;case`identified`:return t.events.peek().find(({type:e})=>e===`identified`)?.seq===e.seq?null:tc(e,t);case`joined`:return e.party.role===`customer`?null:tc(e,t);case`concluded`:return e.agent===si.value?.agent?null:tc(e,t);case`disposition`:return tc({...e,code:it(e.code)},t);default:return tc(e,t)}}
,fg=36e5
,pg=8
,mg=720*fg
;function hg(e){let t=new Date(e+2*fg-1).setMinutes(0,0,0)
,n=t=>{let n=new Date(e)
;return n.setDate(n.getDate()+t),n.setHours(pg,0,0,0)}
,r=(8-new Date(e).getDay())%7
;return[t,n(1),n(r>1?r:r+7)]}
var gg=e=>new Date(e-new Date(e).getTimezoneOffset()*6e4).toISOString().slice(0,16)
;function _g({one:e}){return f(h,{label:Y(`park.go`),icon:ge,worded:!0,children:[f(`p`,{class:`small-text soft`,children:Y(`park.hint`)}),hg(rn.value).map((t,n)=>f(P,{bare:!0,disabled:e.isPending(`park`),"aria-label":Y(`park.until`,{due:j(t,rn.value)}),onClick:()=>e.park({due:new Date(t).toISOString()}),children:j(t,rn.value)},n)),f(P,{bare:!0,icon:le,onClick:()=>e.dialog.value=`park`,children:Y(`park.options`)})]})}
var e_=e=>A.value?.agents.filter(({units:t,disabled:n})=>t.includes(e)&&!n)??[]
;function t_({agent:e,nick:t},n){let r=n.some(n=>n.agent!==e&&[n.agent,n.nick].map(H).includes(H(t)))
;return t&&!r?t:e}
var n_=e=>e.split(/(?:^|[\s(,;])@(?=\S)/).slice(1)
;function r_(e,t){let n=n_(e).map(H).flatMap(e=>{let n=t=>t!==``&&e.startsWith(H(t))&&!/^[-_.@]?[\p{L}\p{N}]/u.test(e.slice(H(t).length))
;return t.filter(({agent:e,nick:t})=>n(e)||n(t)).flatMap(e=>[e.agent,t_(e,t)].filter(n).map(({length:t})=>({agent:e.agent,length:t}))).sort((e,t)=>t.length-e.length)[0]?.agent??[]})
;return[...new Set(n)]}
var i_={mentions:20,words:5}
,a_=(e,t)=>n_(e).slice(0,i_.mentions).flatMap(e=>{let n=e.match(/[\p{L}\p{M}\p{N}]+/gu)?.slice(0,i_.words)??[]
,r=n.map((e,t)=>n.slice(0,t+1).join(` `))
;return r.filter((e,n)=>r.slice(0,n).every(t))})
,o_=e=>/(?:^|[\s(,;])@(\S*|\S+(?: [^\s@]*){1,4})$/.exec(e)?.[1]
;function s_(e,t){if(!e.includes(` `))return t;let n=H(e)
;return e.endsWith(` `)&&t.some(({agent:e,nick:t})=>e===n||H(t)===n)?[]:t.filter(({nick:t})=>` ${H(t)}`.includes(` ${n}${e.endsWith(` `)?` `:``}`))}
var c_=`agent `
,l_=`queue `
,u_=`step `
,d_=e=>(F(e)?.steps??[]).map(({step:e,title:t})=>({value:u_+e,label:t,group:Y(`transfer.step`)}))
,f_=`transfer`
;function p_({one:e}){let t=L(``)
,n=L(``)
,r=e.draft(`transfer`)
,i=L(!0)
,a=L(!1)
,o=an(t.value,a.value)
,s=om(A.value,si.value?.agent)
,c=e=>s.filter(({value:t})=>t.startsWith(e))
,u=[...c(l_),...d_(e.facts.value.service),...c(c_)]
,d=u.some(({value:e})=>e.startsWith(u_))
,p=a=>{let o=new FormData(a)
,s=String(o.get(`target`)??``).trim()
,c=l(u,s)??u.find(({value:e})=>e.slice(6).toLowerCase()===s.toLowerCase())
;if(u.length&&!c){let e=u.map(({label:e})=>D(e)).slice(0,8)
;n.value=Y(`transfer.unknown`,{name:D(s),names:e.join(`, `)});
return}let d=function(e,t){return e.startsWith(u_)?{step:e.slice(5),return:t}:e.startsWith(c_)?{agent:e.slice(6)}:{queue:e.slice(6)}}(c?.value??`${o.get(`kind`)} ${s}`,i.value)
;e.forget(`transfer`),r.value.trim()&&e.model.thread.post({op:`note`,text:r.value.trim()}),e.model.thread.post({op:`transfer`,...d}),r.value=``,t.value=``,n.value=``,a.closest(`[popover]`)?.hidePopover()
}
;return f(h,{id:f_,label:Y(`transfer.go`),icon:gi,worded:!0,form:!0,onToggle:e=>{a.value=e,e||([t.value,n.value]=[``,``])
},children:f(`form`,{class:`transfer`,onSubmit:e=>{e.preventDefault(),p(e.currentTarget)
},children:[!A.value&&f(m,{label:Y(`transfer.kind`),name:`kind`,choices:[{value:`queue`,label:Y(`transfer.queue`)},{value:`agent`,label:Y(`transfer.colleague`)}]}),f(et,{name:`target`,label:Y(d?`transfer.toOrStep`:A.value?`transfer.to`:`transfer.name`),empty:o,choices:u,text:t.value,onText:e=>{t.value=e,n.value=``
},trouble:n.value}),f(`p`,{class:`availability`,role:`status`,children:l(s,t.value)?.warning}),l(u,t.value)?.value.startsWith(u_)&&f(`label`,{class:`row`,children:[f(`input`,{type:`checkbox`,checked:i.value,onChange:({currentTarget:e})=>i.value=e.checked}),Y(`transfer.return`)]}),f(m,{label:Y(`transfer.note`),name:`word`,lines:2,value:r.value,onInput:({currentTarget:e})=>r.value=e.value}),e.hasModel&&a.value&&f(sf,{session:e.session,note:r,isAutomatic:!0,isTemporary:!0}),f(P,{type:`submit`,primary:!0,children:Y(`transfer.go`)})]})})}
var m_=30
;function h_({inbox:e,unit:t,service:n},r){let i=e?.assignee
,a=(e,t,n,r)=>({value:e,label:t,status:n,request:r})
,o=e_(t).filter(({agent:e})=>e!==r&&e!==i)
,s=A.value?.queues.filter(e=>e.unit===t)??[]
;return[...i===r?[]:[a(r,Y(`assign.me`),``,{op:`pull`,...i&&{from:i}})],...o.map(e=>a(e.agent,hi(e),_t(e)||(e.state===`signed_out`?Y(`invite.signedOut`):``),{op:`transfer`,agent:e.agent})),...s.map(({queue:e})=>a(e,S(e),Y(`assign.queue`),{op:`transfer`,queue:e})),...(F(n)?.steps??[]).map(({step:e,title:t})=>a(e,t,Y(`transfer.step`),{op:`transfer`,step:e}))]}
function g_({one:e,me:t}){let n=L(``)
,r=L(!1)
,i=an(n.value,r.value,e.facts.value.unit)
,a=e.facts.value.inbox?.assignee
,o=h_(e.facts.value,t)
,s=d(o,n.value).slice(0,m_)
;return f(h,{id:f_,class:`assign`,label:Y(`assign.title`),text:a?k(a):Y(`assign.go`),icon:nn,worded:!0,onToggle:e=>{r.value=e,e||(n.value=``)
},children:[f(`input`,{class:`field`,"aria-label":Y(`assign.find`),placeholder:Y(`assign.find`),value:n.value,onInput:({currentTarget:e})=>n.value=e.value,onKeyDown:t=>{let[n]=d(o,t.currentTarget.value)
;t.key===`Enter`&&!t.isComposing&&n&&(t.preventDefault(),w(f_),e.request(n.request))
}}),s.map(({label:t,status:n,request:r})=>f(P,{bare:!0,onClick:()=>e.request(r),children:[f(`bdi`,{class:`cut`,children:t}),` `,f(`span`,{class:`soft small-text`,children:n})]},JSON.stringify(r))),s.length===0&&f(`p`,{class:`soft`,children:i})]})}
function __({one:e,isServing:t}){return f(h,{label:Y(`more.title`),icon:oi,children:[t&&f(P,{bare:!0,onClick:()=>e.model.thread.post({op:`close`}),children:Y(`more.close`)}),f(P,{bare:!0,onClick:()=>e.leave(),children:Y(t?`more.leave`:`more.leaveCoaching`)})]})}
function e1({desk:e}){let t=e.order.value.waiting.length
;return e.only?null:f(P,{bare:!0,small:!0,class:`back`,"aria-label":Y(`sheet.back`,{count:t}),onClick:()=>e.choose(null,!1),children:[f(pi,{class:`back-arrow`}),t||``]})}
function t1({desk:e,one:t,onPerson:n}){let{phase:r,invitedAs:a,inbox:o,isClosed:s,data:c}=t.facts.value
,l=dl(t.facts.value)
,{value:d}=t.model.events
,p=ai(()=>c[`customer.subject`]||so(d).text,[d])
,m=io(t.model).value.isEmail&&!!c[`customer.subject`]
,h={name:``,identifiers:[],channel:ts(d),forward:{model:t.model,subject:c[`customer.subject`]??``}}
;return f(`header`,{children:[f(e1,{desk:e}),f(`div`,{class:`grow`,children:[f(`h2`,{class:`cut`,dir:`auto`,children:t.name}),!m&&f(`p`,{class:`topic cut`,dir:`auto`,title:p,children:p})]}),m&&f(`p`,{class:`topic subject`,dir:`auto`,title:p,children:p}),f(`div`,{class:`actions`,children:[l&&!o&&M()&&f(P,{bare:!0,small:!0,icon:u,iconLabel:Y(`invite.go`),title:Y(`invite.long`),onClick:()=>t.dialog.value=`invite`}),l&&oo(A.value?.channels,h).length>0&&f(P,{bare:!0,small:!0,icon:di,iconLabel:fo(`email.forward`),onClick:()=>e.newMessage.value=h}),l&&o&&T()&&O(h.channel)?.kind===`email`&&f(P,{bare:!0,small:!0,icon:mr,iconLabel:Q(`merge`),title:Q(`merge.title`),onClick:()=>t.dialog.value=`merge`}),l&&o&&f(g_,{one:t,me:e.agent}),!o&&(l||r===`reading`&&!s&&G.value)&&f(p_,{one:t}),t.canPark&&f(_g,{one:t}),l&&o&&f(P,{bare:!0,small:!0,icon:i,"aria-label":Y(`finish.spam`),onClick:()=>t.complete({spam:!0}),children:Q(`spam`)}),l&&f(rg,{one:t}),r===`open`&&a&&f(P,{small:!0,onClick:()=>t.leave(),children:Y(`colleague.leave.${a}`)}),r===`open`&&!a&&!o&&f(__,{one:t,isServing:l})]}),f(P,{small:!0,class:`fold`,icon:ct,iconLabel:Y(`person.title`),onClick:n})]})}
function n1({one:e,past:t}){return f(B,{children:[f(`p`,{class:`notice quiet`,children:[f(`span`,{class:`grow`,children:Y(`past.title`,{service:y(t.service),day:ce(t.started)})}),f(P,{small:!0,onClick:()=>e.past.value=null,children:Y(`past.back`)})]}),f(r1,{session:t.session,through:e.through},t.session)]})}
function r1({session:e,through:t}){let n=L(null)
,r=L(``)
;return q(()=>(ec(e,t).then(e=>n.value=e,e=>r.value=e instanceof aa?pr(e.details):String(e)),()=>n.peek()?.dispose()),[e]),n.value?f(lo,{model:n.value,describe:dg,through:t}):f(`p`,{class:`roll waits`,role:`status`,children:r.value||Y(`past.loads`)})}
var i1=5
,a1=8e3
;function o1(e,t){let n=L(``)
,r=t.length>0?document.querySelector(`#write`):null
,i=r?.value===e.value?r.selectionStart:e.value.length
,a=n.value===e.value?void 0:o_(e.value.slice(0,i))
,o=a===void 0?[]:d(s_(a,t).map(e=>({...e,value:e.agent,label:e.nick||e.agent})),a).slice(0,i1)
,s=n=>{r&&n&&(r.setRangeText(`${t_(n,t)} `,i-(a?.length??0),i,`end`),e.value=r.value,c.moveTo(0))
}
,c=ue({id:`mentions`,count:o.length,picks:({key:e})=>e===`Enter`||e===`Tab`,onPick:e=>s(o[e]),onDismiss:()=>n.value=e.value})
;return{onKey:e=>o.length>0&&!e.isComposing&&!e.altKey&&c.onKey(e),suggestions:o.length>0&&f(`div`,{id:`mentions`,class:`menu choices`,role:`listbox`,"aria-label":Y(`mention.title`),children:o.map((e,t)=>f(`div`,{...c.option(t),children:[f(`bdi`,{children:e.label}),` `,f(`span`,{class:`soft small-text`,children:e.agent})]},e.agent))}),list:c.activeId?{id:`mentions`,row:c.activeId}:void 0}}
function s1({one:{model:e},me:t}){let n=e instanceof E?Object.entries(e.composing.value):[]
,r=new Set([...n.filter(([,e])=>rn.value-e<a1).map(([e])=>e),...[...e.typists.value.keys()].flatMap(t=>e.party(t)?.agent??[])])
;r.delete(t);
let i=[...r].map(e=>D(k(e))).join(`, `)
;return f(`div`,{"aria-live":`polite`,children:i&&f(`p`,{class:`notice replying`,children:Y(`sheet.replying`,{names:i,count:r.size})})})}
var c1=e=>JSON.parse(e)
;function l1({name:e}){return f(`p`,{class:`row grow`,children:[f(ne,{}),f(`span`,{class:`cut`,dir:`auto`,children:e})]})}
function u1({file:e}){return e.value?f(`div`,{class:`row attached`,children:[f(l1,{name:c1(e.value)[1]}),f(P,{bare:!0,small:!0,iconLabel:Y(`responses.noFile`),icon:J,onClick:()=>e.value=``})]}):null}
var d1={choices:5,letters:24}
;function f1(e,t){if(e)return JSON.parse(e);let n=t.split(`
`).map(e=>e.trim()).filter(Boolean)
;if(n.length)return{type:n.length<=d1.choices&&n.every(e=>e.length<=d1.letters)?`quick_replies`:`list`,items:n.map((e,t)=>({id:String(t+1),title:e}))}}
function p1(e,t){return!t||![`quick_replies`,`list`].includes(t.type)||os(e,t)!==e?e:`${e}
${ss(t.items.map(({title:e=``})=>e))}`}
function m1({shown:e,lines:t,isOpen:n}){let r=f1(e.value,t.value)
;return!r&&!n.value?null:f(`div`,{class:`beside`,children:[e.value&&r?f(ls,{content:r}):f(`textarea`,{name:`choices`,class:`field`,dir:`auto`,rows:3,"aria-label":Y(`choices.lines`),placeholder:Y(`choices.lines`),value:t.value,ref:e=>{e&&!t.peek()&&e.focus()
},onInput:({currentTarget:e})=>{t.value=e.value
}}),f(P,{bare:!0,small:!0,iconLabel:Y(`choices.drop`),icon:J,onClick:()=>{e.value=``,t.value=``,n.value=!1
}})]})}
var h1=/!\[([^\]\n]*)\]\(file:(\d+)\)/g
,g1=(e,t)=>e.replace(h1,(e,n,r)=>t(Number(r))?`![${n}](file:${t(Number(r))})`:``)
,_1=class{constructor(e,t,n=`all`){let r=n=>er(e,`${t}.${n}`)
;this.scope=t,this.text=r(n),this.listed=r(`files.${n}`),this.file=r(`file`),this.content=r(`content`),this.chosen=r(`email`),this.attempt=r(`attempt`)
}
get files(){return un(this.listed.value)}
get options(){return JSON.parse(this.chosen.value||`{}`)}
get parts(){return[this.text,this.listed,this.file,this.chosen].map(({value:e})=>e)}
keyOf(e=null){let[t=``,n]=this.attempt.value.split(`
`)
;return n===JSON.stringify([this.parts,e])?t:``}
header(e=null){let t=this.keyOf(e)||nt()
;return this.attempt.value=`${t}
${JSON.stringify([this.parts,e])}`,{"Idempotency-Key":t}}
change(e){this.chosen.value=JSON.stringify({...this.options,...e})
}
addFiles(e,t){let n=e.map(e=>({...hn(e),...t?.(e)&&{isInline:!0}}))
;this.listed.value=ni([...this.files,...n])
}
get deleted(){let e=[...this.text.value.matchAll(h1)].map(([,,e])=>Number(e)-1)
;return this.files.flatMap(({isInline:t},n)=>t&&!e.includes(n)?n:[])}
dropDeleted(){for(let e
 of this.deleted.reverse())this.removeFile(e)
}
removeFile(e){this.listed.value=ni(this.files.filter((t,n)=>n!==e)),this.text.value=g1(this.text.value,t=>t===e+1?0:t>e?t-1:t),nr()
}
takeFiles(){let{files:e}=this
;return this.listed.value=``,e}
clear(){for(let e
 of[this.text,this.listed,this.file,this.chosen,this.attempt])e.value=``
}
restore([e=``,t=``,n=``,r=``]){let i=un(t)
;this.text.value=[e,g1(this.text.value,e=>e+i.length)].filter(Boolean).join(`
`),this.listed.value=ni([...i,...this.files]),this.file.value||=n,this.chosen.value||=r
}
}
;function e0(e,t){let n=e.written(`all`)
,{parts:r}=n
;n.clear(),e.trouble.value=``,t0(e,{after:t-1,parts:r})
}
function t0(e,t){let n=e.draft(`sent`)
;n.value=JSON.stringify([...JSON.parse(n.value||`[]`),t]),n0(e)
}
function n0(e){let{model:t}=e
,n=e.draft(`attempt`).value&&!e.isSending.value&&e.written(`all`).keyOf()
,r=n&&t.events.value.find(({id:e})=>e===n)
;r&&e0(e,r.seq);
let i=e.draft(`sent`)
;if(!i.value)return;let{deliveries:a}=io(t).value
,o=t.events.value.filter(({seq:n,by:r,by_staff:i})=>a.has(n)&&(i===e.agent||t.isMine(r)))
,s=JSON.parse(i.value).filter(({after:n,scope:r,parts:i})=>{let[s,...c]=o.filter(({seq:e})=>e>n)
,{status:l=`sending`,reason:u}=a.get(s?.seq??0)??{}
;if(l!==`skipped`||u!==`cancelled`)return[`sending`,`retrying`].includes(l)&&!e.facts.value.isClosed;(r?new _1(e.store,r):e.written(`all`)).restore(i),e.to.value=`all`,r&&(e.trouble.value=Y(`write.forwardUndone`));
let d=s&&`envelope`in s?[]:c.slice(0,un(i[1]??``).length+ +!!i[2])
;for(let{seq:e}
of d)a.get(e)?.status===`sending`&&t.thread.post({op:`retract`,seq:e});
return!1})
,c=i.value
;i.value=s.length?JSON.stringify(s):``,i.value!==c&&nr()
}
var r0=(e,t)=>e.facts.peek().inbox?{unless_answered:!0,after:t}:void 0
,i0=({facts:e})=>e.value.inbox?e.value.channel:``
;function a0({model:e,facts:t}){let n=e.outbox.value.flatMap(({frame:e,state:t})=>e.op===`data`&&t!==`refused`?e.set?.[`staff.email_cc`]??[]:[])
;return go(n.at(-1)??t.value.data[`staff.email_cc`]).filter(po)}
async function o0(e,t){let n=t.channel?.kind===`email`?await s0(e,t):null
,r=n??await c0(e,t)
;return r&&t.next&&!n&&e.finishAfterReply(t.next,t.after),r}
async function s0(e,t){if(e.draft(`all`).value=t.text,e.isSending.peek())return!1;e.isSending.value=!0;
try{return await(await I(async()=>{let{sendWholeReply:e}=await import(`./email-email.js`)
;return{sendWholeReply:e}},__vite__mapDeps([15,1,2,4,5,6,7,8,16,17]),import.meta.url)).sendWholeReply(e,t)}finally{e.isSending.value=!1
}}
async function c0(e,{text:t,channel:n,after:r}){let[i,a,o]=[e.draft(`quote`).value,e.written(`all`),r0(e,r)]
,s=a.files.length>0
,c={after:e.lastShown,parts:a.parts}
,l=f1(e.draft(`content`).value,e.draft(`choices`).value)
,u=n?.kind===`email`&&n.cc?{cc:a0(e)}:{}
,d={audience:`all`,...i&&{reply_to:Number(i)},...o,...u,...l&&{content:l}}
,f=p1(t,l).trimStart()&&e.model.send(p1(t,l),d)
;for(let t
 of[`all`,`began`,`quote`,`content`,`choices`])e.draft(t).value=``;
let p=(await Promise.all([l0(e,a,`all`,o),u0(e,f)])).every(Boolean)
;return p&&n?.kind===`email`&&t0(e,c),s&&nr(),p}
async function l0(e,t,n=`all`,r){n===`all`&&t.file.value&&(e.model.files?.addFromResponse(...c1(t.file.value),r),t.file.value=``);
let i=t.takeFiles()
,a=await Promise.all(i.map(fr))
,o=i.find((e,t)=>!a[t])
;return o&&(e.trouble.value=Y(`write.lostFile`,{file:D(o.name)})),e.model.files?.add(a.filter(e=>!!e),n,r),await u0(e,``)&&!o}
function u0({model:e},t){let n=()=>e.thread.outbox.find(({frame:e})=>e.id===t)
,r=n()
;return new Promise(t=>{let i=K(()=>{e.outbox.value;
let[a,o]=[n(),e.files?.uploads.value??[]]
,s=!a&&!!r&&!r.tried||a?.state===`refused`||o.some(({error:e})=>e)
;!s&&(a||o.length>0)||(queueMicrotask(()=>i()),t(!s))
})
})}
var d0=36e5
,f0=W([])
,p0=(e,{kind:t,value:n})=>`${e.session} ${t} ${n}`
,m0=e=>JSON.parse(e.draft(`macro`).value||`[]`)
,h0=(e,t)=>e.draft(`macro`).value=t.length?JSON.stringify(t):``
,g0=(e,t)=>h0(e,m0(e).filter(n=>p0(e,n)!==p0(e,t)))
,_0=({kind:e})=>e===`snooze`||e===`complete`
,ev=({model:e})=>e.outbox.value.some(({frame:e,state:t})=>e.op===`send`&&t===`refused`)
,tv=e=>m0(e).filter(t=>!f0.value.includes(p0(e,t)))
;function nv(e,{kind:t,value:n},r,i){return t===`add`||t===`remove`?e.request({op:`tags`,[t]:[n]}):t===`complete`?e.complete({after:r,with_reply:i}):t===`snooze`?e.park({after:r,...n&&{due:new Date(tn.now()+Number(n)*d0-6e4).toISOString()}}):e.request({op:`transfer`,[t]:n}),u0(e,e.model.thread.outbox.at(-1)?.frame.id??``)}
async function rv(e,t){let n=t.next?[{kind:t.next===`park`?`snooze`:`complete`,value:``}]:[]
,r=[...tv(e).filter(e=>!(t.next&&_0(e))),...n]
,i=r.map(t=>p0(e,t))
,a=t.text.trim()!==``||e.written(`all`).files.length>0
;if(a||!ev(e)){f0.value=[...f0.value,...i],h0(e,r.map(e=>({...e,isTried:!0})));
try{if(a&&!await o0(e,{...t,next:null}))return;for(let n
 of r){if(!await nv(e,n,t.after,a))return;g0(e,n)
}}finally{f0.value=f0.value.filter(e=>!i.includes(e))
}}}
function iv({one:e}){let t=tv(e)
;if(t.length===0)return null;let n=t.some(({isTried:e})=>e)
;return f(`div`,{class:`tags macro`,role:n?`alert`:`status`,children:[f(`span`,{class:`small-text ${n?`failed`:`soft`}`,children:sc(n?ev(e)?`macro.held`:`macro.notDone`:`macro.also`)}),t.map(t=>{let n=cc(t)
,r=uc(t,e.facts.value.unit)||t.kind===`snooze`&&!e.canPark
;return f(`span`,{class:`chip ${r?`impossible`:``}`,children:[f(`span`,{class:`cut`,children:r?sc(`macro.impossible`,{step:n}):n}),f(`button`,{type:`button`,"aria-label":sc(`macro.drop`,{step:n}),onClick:()=>g0(e,t),children:f(J,{size:`small`})})]},n)})]},n)}
var av=e=>e.match(/(?:^|\n)\/([^\n/]*)$/)?.[1]??null
,ov=(e,t)=>e.replace(/\/[^\n/]*$/,()=>t)
,sv=class{constructor(e,t=``){this.found=W(null),this.at=W(0),this.typed=null,this.answer=Promise.resolve(),this.session=e,this.channel=t
}
look(e){e!==this.typed&&(this.typed=e,this.at.value=0,e===null?this.found.value=null:this.answer=this.ask(e))
}
async take(){return await this.answer,this.found.value?.[this.at.value]}
async ask(e){let{responses:t}=await R(`GET /v1/responses`,{query:{session:this.session,channel:this.channel,q:e}}).catch(()=>({responses:[]}))
;e===this.typed&&(this.found.value=t)
}
}
,cv=`responses`
;function lv(e,{text:t,shown:n,file:r,macro:i,isOn:a},o=``){let s=ai(()=>new sv(e,o),[e,o])
,c=a?av(t.value):null
;q(()=>s.look(c),[s,c]);
let l=ai(()=>{let e=!1
,a=!1
,o=async()=>{e=!0,s.look(av(t.peek()));
let o=await s.take()
;o&&(t.value=ov(t.peek(),o.text),n.value=o.content?JSON.stringify(o.content):``,o.file&&(r.value=JSON.stringify([o.name,o.file])),i&&o.effects&&(i.value=JSON.stringify(lc(o.effects)))),o&&a&&setTimeout(()=>document.querySelector(`#write`)?.form?.requestSubmit()),e=!1,a=!1
}
;return(t,n)=>{n&&e?a=!0:o()
}},[s,t,n,r,a])
,u=s.found.value?.length??0
,d=ue({id:cv,count:u,at:s.at,picks:us,onPick:l,followsPointer:!0})
;return{finder:s,list:d,onKey:e=>a&&av(t.peek())!==null&&s.found.peek()?.length!==0&&d.onKey(e)}}
var uv=({effects:e})=>lc(e).map(cc).join(` · `)
;function dv({found:e,list:t,customer:n,channel:r,hasSteps:i}){let a=e[t.active]
;return f(`div`,{class:`responses`,children:[f(`div`,{id:cv,role:`listbox`,"aria-label":Y(`responses.title`),class:`found`,children:[e.map((e,n)=>f(`div`,{class:`response`,...t.option(n),children:[f(`b`,{class:`cut`,dir:`auto`,children:e.shortcut??e.name}),f(`span`,{class:`cut soft`,dir:`auto`,children:e.text||i&&uv(e)})]},e.name)),!e.length&&f(`p`,{class:`soft`,children:Y(`responses.none`)})]}),a&&f(fv,{one:i?a:{...a,effects:void 0},customer:n,channel:r})]})}
function fv({one:e,customer:t,channel:n}){let{text:r,content:i,file:a,effects:o}=e
,s=n?.capabilities&&ha(r,i,n.capabilities)
;return f(`div`,{class:`preview`,children:[r&&f(`p`,{class:`small-text soft`,children:Y(`responses.seen`,{name:t})}),r&&!s&&f(`div`,{class:`message mine last`,children:f(`div`,{class:`what`,children:[f(rs,{text:i?os(r,i):r,markdown:!n||n.kind===`email`}),i&&f(ls,{content:i}),a&&f(l1,{name:a})]})}),n&&f(no,{channel:n,text:r,content:i,hasFile:!!a}),o&&f(`p`,{class:`small-text`,children:`${sc(`macro.also`)} ${uv(e)}`}),f(`p`,{class:`small-text soft how`,children:[f(`kbd`,{children:`↑`}),` `,f(`kbd`,{children:`↓`}),` `,Y(`commands.choose`),` `,f(`kbd`,{children:`Enter`}),` `,Y(`responses.take`)]})]})}
function pv({desk:e,one:t,name:n,channel:r}){let{audience:i,inbox:a,unit:o,service:s,phase:c}=t.facts.value
,l=c!==`open`
,u=l||i!==`all`
,d=u?`staff`:t.to.value
,p=d===`staff`
,m=r?.kind===`email`&&!p
,h=m&&t.isSending.value
,g=D(n)
,_=L(!1)
,v=t.draft(d)
,[y,b,x]=[t.draft(`content`),t.draft(`choices`),t.draft(`file`)]
,{finder:S,list:C,onKey:w}=lv(t.session,{text:v,shown:y,file:x,macro:t.draft(`macro`),isOn:!p})
,T=!p&&tv(t).length>0
,ee=S.found.value
,te=t.draft(`quote`)
,E=t.written(d)
,{files:re}=E
,ie=fa(r)
,O=p?null:ie
,ae=r?.templates.length&&!p?()=>t.dialog.value=`template`:void 0
,oe=p?void 0:f1(y.value,b.value)
,se=t.canPark&&!p&&!O
,ce=!!a&&se
,le=p&&(a||F(s)?.inbox)
;ra(e=>le?[``,...a_(v.value,e)]:[],o);
let ue=le?e_(o).filter(({agent:t})=>t!==e.agent):[]
,de=o1(v,ue)
,fe=r_(v.value,ue).map(k).join(`, `)
,A=gr(null)
,j=e=>{A.current=e,document.querySelector(`#write`)?.form?.requestSubmit(),A.current=null
}
,pe=function(e){let t=e.draft(`began`)
,n=e.draft(`all`).value.trim()!==``||e.written(`all`).files.length>0
;return li(()=>{t.value=n?t.value||String(e.lastShown):``
}),()=>Math.min(Number(t.value)||1/0,e.lastShown)}(t)
,me=ai(pe,[t.dialog.value])
;li(()=>{e.wantsToWrite&&document.getElementById(`write`)?.focus()
},[]);
let M=e=>{if(t.fresh.value=void 0,t.trouble.value=``,_.value=!1,!p)return void(T?rv:o0)(t,{text:e,channel:r,after:pe(),next:A.current});let n=r_(e,ue)
;e&&(a||l||n.length>0)?t.model.thread.post({op:`note`,text:e,mentions:n}):e&&t.model.send(e,{audience:d}),re.length&&l0(t,E,d).then(nr)
}
;return li(()=>{u&&(t.to.value=t.draft(`staff`).value?`staff`:`all`)
},[u,v.value]),f(`div`,{class:`writes`,children:[O&&f(ns,{obstacle:O,onTemplate:ae}),t.hasModel&&!ee&&!l&&f(of,{one:t,onSend:p||O?void 0:M}),ee&&f(dv,{found:ee,list:C,customer:g,channel:r,hasSteps:!0}),f(s1,{one:t,me:e.agent}),de.suggestions,f(as,{id:`write`,class:p?`whispers`:``,draft:v,onKey:e=>{if(de.onKey(e)||w(e)||m&&!e.altKey&&!e.ctrlKey&&!e.metaKey)return!0;if(us(e)&&(O||e.target.form?.reportValidity()===!1))return e.preventDefault(),!0;let t=e.isComposing?void 0:al(e)?.name
;return!(t===`sendAndPark`&&se)&&!(t===`sendAndComplete`&&ce)?!1:(e.preventDefault(),j(t===`sendAndPark`?`park`:`conclude`),!0)},list:C.activeId?{id:cv,row:C.activeId}:de.list,disabled:O===`optedOut`,hint:p?Y(ue.length?`mention.hint`:`write.whisperHint`):m&&!hp()?fo(`email.hint`):at(`write.hint`),hasFiles:re.length>E.deleted.length||T,readOnly:h,onSend:M,onTyping:n=>{p||e.socket.send({op:`typing`,session:t.session,on:n})
},before:f(B,{children:[f(`div`,{class:`row`,children:[f(`fieldset`,{class:`switch`,children:[f(`legend`,{class:`unseen`,children:Y(`write.to`)}),!u&&f(mv,{one:t,to:`all`,label:Y(`write.toCustomer`,{name:g})}),f(mv,{one:t,to:`staff`,label:Y(`write.toColleagues`),isOnly:u})]}),f(`span`,{class:`grow`}),p&&f(`span`,{class:`small-text soft cut`,children:fe?Y(`mention.notifies`,{names:fe}):Y(`write.unseen`,{name:g})})]}),!p&&f(ga,{model:t.model,channel:r,data:t.facts.value.data,children:r?.cc&&f(pf,{one:t})}),te.value&&!p&&f(`div`,{class:`row quoting`,children:[f(_o,{model:t.model,seq:Number(te.value)}),f(P,{bare:!0,small:!0,icon:J,iconLabel:fo(`quote.drop`),onClick:()=>te.value=``})]})]}),after:f(B,{children:[!p&&f(m1,{shown:y,lines:b,isOpen:_}),!p&&f(u1,{file:x}),!p&&f(iv,{one:t}),m?f(df,{draft:E,channel:i0(t),model:t.model,isReply:!0,isSending:h,onRemove:()=>t.trouble.value=``}):f(ac,{files:re,onRemove:e=>E.removeFile(e)}),f(_i,{text:t.trouble.value}),r&&!p&&!m&&!O&&f(B,{children:[f(no,{channel:r,text:v.value,content:oe,hasFile:x.value!==``||re.length>0}),f(da,{channel:r,text:v.value,content:oe})]}),f(`div`,{class:`row tools`,children:[!O&&!l&&!m&&f(ds,{model:t.model,onFiles:e=>{E.addFiles(e),document.getElementById(`write`)?.focus()
},low:!0}),!p&&!m&&O!==`optedOut`&&f(B,{children:[f(P,{bare:!0,small:!0,icon:ti,iconLabel:Y(`responses.open`),onClick:()=>{ee||(v.value+=v.value?`
/`:`/`),document.getElementById(`write`)?.focus()
}}),f(P,{bare:!0,small:!0,iconLabel:Y(`choices.open`),icon:fn,"aria-pressed":_.value,onClick:()=>_.value=!_.value})]}),ae&&!O&&f(P,{bare:!0,small:!0,icon:ne,iconLabel:fo(`template.title`),onClick:ae}),f(`span`,{class:`grow small-text soft cut key-hint`,children:!u&&!se&&!O&&Y(p?`write.back`:`write.how`,{key:X(`whisper`)})}),se&&f(P,{bare:!0,small:!0,class:`send-and-park`,title:X(`sendAndPark`),onClick:()=>j(`park`),children:f(`span`,{class:`cut`,children:Y(`park.send`)})}),ce&&f(P,{bare:!0,small:!0,class:`send-and-park`,title:X(`sendAndComplete`),onClick:()=>j(`conclude`),children:f(`span`,{class:`cut`,children:Y(`finish.send`)})}),f(P,{type:`submit`,primary:!0,small:!0,class:`send`,disabled:O!==null,children:[p?Y(`write.whisper`):at(h?`talk.sending`:`write.send`),` `,f(mn,{mirror:!0})]})]})]})}),r&&t.dialog.value===`template`&&f(eo,{templates:r.templates,onSend:e=>t.model.thread.post({op:`send`,...e,...r0(t,me)}),onClose:()=>t.dialog.value=null})]})}
function mv({one:e,to:t,label:n,isOnly:r}){return f(`label`,{children:[f(`input`,{type:`radio`,name:`audience`,value:t,checked:r||e.to.value===t,onChange:()=>e.to.value=t}),t===`staff`&&f(ii,{size:`small`}),f(`span`,{class:`cut`,children:n})]})}
var hv={transfer:`transfer.go`,conclude:`finish.go`,leave:`more.leave`,close:`more.close`,pull:`assign.me`,accept:`offer.accept`,consult:`invite.go`,end_consult:`colleague.remove`,park:`park.go`,tags:`tags.title`}
,gv=(e,{frame:t})=>t.op===`consult`||t.op===`transfer`?pm(e):pr(e)
;function _v(e){let t=hv[e.frame.op]
;return mo(e)??(t?Y(t):e.frame.op)}
var ey=`conversation-tags`
;function ty({desk:e,one:t,onPerson:n}){let{model:r}=t
,{service:i,queue:a,phase:s,thread:c,audience:l,data:u,wasMentioned:d,isClosed:p}=t.facts.value
,m=es(r)
;ry(t);
let h=s===`open`&&l===`all`
,g=e=>{t.to.value=`all`,t.draft(`quote`).value=String(e),document.getElementById(`write`)?.focus()
}
,{name:_}=t
,v=dl(t.facts.value)
,b=v&&t.facts.value.inbox?.reply_due
,x=()=>t.dialog.value=null
,C=$.value===`all`&&!e.isActive(t.session)&&o.value.q
,w=[i&&y(i),a&&S(a)].filter((e,t,n)=>e&&n.indexOf(e)===t)
;return f(`section`,{class:`sheet`,"aria-label":Y(`sheet.title`,{name:_}),children:[f(t1,{desk:e,one:t,onPerson:n}),f(`div`,{class:`about`,children:[f(ro,{channel:t.facts.value.channel}),m?.kind===`email`&&f(`bdi`,{class:`address cut`,children:co(m.address)}),u[`system.spam_suspected`]&&f(`b`,{class:`suspected`,title:fo(`email.spamWhy`),children:fo(`email.spam`)}),fe(u)&&f(`span`,{class:`left-message`,children:Y(`sheet.leftMessage`)}),f(`span`,{class:`soft cut`,children:w.join(`, `)}),f(iy,{desk:e,one:t}),f(`span`,{class:`grow`}),b&&f(`span`,{class:`soft`,children:Y(`sheet.replyDue`,{due:j(b)})})]}),C&&f(sp,{one:t,q:C}),c&&f(gm,{one:t,thread:c}),t.past.value?f(n1,{one:t,past:t.past.value}):f(lo,{model:r,describe:s===`reading`?tc:dg,canWrite:h||!!t.facts.value.completing,onQuote:h&&m?.capabilities?.quotes?g:void 0,Below:t.hasModel?cf:void 0,prefersText:!!C,unread:t.fresh.value,pinned:t.pinned.value,through:t.through,children:[f(rc,{model:r}),f(oc,{model:r,explain:gv,describeWrite:_v,onEdit:(e,n)=>t.writeAgain(e,n),actions:e=>f(oy,{one:t,entry:e})}),f(ps,{model:r,explain:pr})]}),!t.past.value&&f(lf,{desk:e,one:t}),f(sy,{desk:e,one:t}),s!==`open`&&f(og,{desk:e,one:t}),(s===`open`||d&&!p)&&f(ny,{desk:e,one:t,channel:m}),s===`done`&&t.isHeld&&f(ag,{one:t}),v&&t.dialog.value===`invite`&&f(rf,{one:t,onClose:x}),v&&t.dialog.value===`park`&&f(gf,{one:t,onClose:x}),v&&m&&t.dialog.value===`merge`&&f(rp,{desk:e,one:t,address:m.address,onClose:x}),t.dialog.value===`routing`&&f(ip,{session:t.session,name:_,onClose:x})]})}
function ny({desk:e,one:t,channel:n}){let r=(O(t.facts.value.channel)?.kind??`email`)===`email`
;return n===void 0&&r?f(`p`,{class:`done`,children:Q(`loading`)}):f(pv,{desk:e,one:t,name:t.name,channel:n??null})}
function ry(e){let{last:t,customer:n,inbox:r,channel:i}=e.facts.value
,a=(r||i)&&t?.by===n?t.seq:0
;q(()=>{let t=requestAnimationFrame(()=>{let t=document.querySelector(`.sheet .log [data-seq="${a}"]`)
,n=t?.closest(`.roll`)
;!t||!n||e.pinned.peek()||t.clientHeight<n.clientHeight/2||t.getBoundingClientRect().top>=n.getBoundingClientRect().top||(n.dispatchEvent(new Event(`scroll`)),t.scrollIntoView(),n.dispatchEvent(new Event(`scroll`)))
})
;return()=>cancelAnimationFrame(t)},[a])
}
function iy({desk:e,one:t}){let{tags:n,unit:i,phase:a,isClosed:o,completing:s}=t.facts.value
,c=a===`open`||a===`wrap-up`||!!s
;return f(nc,{id:ey,label:Y(`tags.title`),addLabel:Y(`tags.add`),tags:n,available:r(i),onChange:c?e=>t.request({op:`tags`,...e}):o&&T()?n=>z(`POST /v1/sessions/{session}/tags`,{path:{session:t.session},body:{id:nt(),...n}}).then(()=>t.readLateEvents()).catch(t=>e.trouble.value=dn(t)):void 0})}
var ay=[410,413,422]
;function oy({one:e,entry:t}){let{state:n,tried:r,frame:i,refusal:a}=t
;return i.op===`send`?n===`refused`&&!ay.includes(a?.status??0)?f(P,{small:!0,onClick:()=>e.model.resend(t),children:Y(a?.code===`already_answered`?`pending.anyway`:`pending.again`)}):n!==`sending`||r?null:f(P,{bare:!0,small:!0,onClick:()=>e.writeAgain(e.model.withdraw(t),t),children:Y(`pending.back`)}):null}
function sy({desk:e,one:t}){let{closesAt:n,phase:r,here:i,customer:a,email:o,inbox:c,parked:l}=t.facts.value
,u=n?Math.max(0,(Date.parse(n)-rn.value)/1e3):0
;return ci.value?r===`open`?c&&l?f(`p`,{class:`notice quiet`,children:[f(`span`,{class:`grow`,children:Y(`done.parked`,{due:j(l.due)})}),f(P,{bare:!0,small:!0,onClick:()=>void e.pull(t.session,c.assignee),children:Y(`workbin.resume`)}),f(ug,{desk:e,one:t})]}):fl(t.facts.value)?f(`p`,{class:`notice quiet`,children:[f(`span`,{class:`grow`,children:[f(`b`,{children:[Q(`withBot`),`.`]}),` `,Q(`withBot.hint`)]}),f(P,{bare:!0,small:!0,onClick:()=>void e.pull(t.session,null),children:Q(`takeOver`)})]}):pl(t.facts.value)?f(`p`,{class:`notice overdue`,children:[f(s,{}),Y(`sheet.overdue`,{name:D(t.name)})]}):n?f(`p`,{class:`notice`,children:Y(`sheet.closes`,{time:cn(u)})}):i.get(a)?.away?f(`p`,{class:`notice quiet`,children:[f(o?di:ii,{}),Y(o?`sheet.awayEmail`:`sheet.away`,{name:D(t.name),email:D(o?.address??``)})]}):null:null:f(`p`,{class:`notice`,role:`status`,children:[f(rr,{}),f(`span`,{children:[f(`b`,{children:Y(`lost.since`,{time:ae(fi.value)})}),` `,Y(`lost.writeOn`)]})]})}
function cy(e){let{value:t}=e.facts
,n=dl(t)&&M()&&!t.inbox
,i=(t.phase===`open`||t.phase===`wrap-up`)&&r(t.unit).length>0
,a=n?t.consults.filter(({agent:e})=>e):[]
;return[n&&{label:Y(`invite.long`),icon:u,key:`invite`,run:()=>e.dialog.value=`invite`},e.canPark&&{label:Y(`park.long`),icon:sa,key:`park`,run:()=>e.dialog.value=`park`},i&&{label:Y(`tags.add`),icon:en,key:`tag`,run:()=>w(`conversation-tags`)},...a.flatMap(t=>ef(e,t)).map(({label:e,run:t})=>({label:e,run:t,icon:nn}))].filter(e=>e!==!1).map(e=>({...e,group:`here`}))}
function ly(e){let t={name:``,identifiers:[]}
;return!M()||oo(A.value?.channels,t).length===0?[]:[{group:`others`,label:fo(`new.title`),icon:oe,run:()=>e.newMessage.value=t}]}
var uy=[`break`,`lunch`,`after call work`,`training`]
;function dy(e){let t={break:`reason.break`,lunch:`reason.lunch`,"after call work":`reason.after`,training:`reason.training`,no_answer:`reason.noAnswer`}
;return Object.hasOwn(t,e)?Y(t[e]):e}
var fy=()=>A.value?.reasons.length?A.value.reasons:uy
;function py({desk:e,onCommands:t}){let{value:n}=e.own
,{value:r}=e.wanted
,i=n?.state===`ready`
,a=e.socket.state.value===`connected`&&!r
,o=(r??n?.state)===`ready`?Y(`own.ready`):Y(`own.notReady`)
,s=!i&&n?.reason&&!r?`: ${dy(n.reason)}`:``
,c=ie()?g(e.agent):void 0
,l=c?_t(c):``
,u=!i&&l||`${o}${s}`
,d=L(!1)
,p=L(!1)
;return f(`header`,{children:[f(`span`,{class:`own`,children:[f(P,{id:`ready`,small:!0,"aria-pressed":i,title:Y(i?`own.rest`:`own.go`),onClick:()=>{gd(),e.go(i?`not_ready`:`ready`)
},children:[f(`span`,{class:`dot ${i&&a?`on`:``}`}),f(`span`,{class:`cut`,children:a||!n?f(`b`,{children:u}):Y(`own.unsure`,{state:u})})]}),f(h,{label:Y(`own.menu`),icon:C,children:[f(P,{bare:!0,onClick:()=>void e.go(`ready`),children:Y(`own.ready`)}),fy().map(t=>f(P,{bare:!0,onClick:()=>void e.go(`not_ready`,t),children:[Y(`own.notReady`),`: `,dy(t)]},t)),c&&f(P,{bare:!0,onClick:()=>d.value=!0,children:l||Y(`away.go`)}),T()&&f(P,{bare:!0,onClick:()=>p.value=!0,children:Y(`own.notifications`)})]})]}),d.value&&f(_f,{agent:e.agent,onClose:()=>d.value=!1}),p.value&&f(pp,{onClose:()=>p.value=!1}),f(`span`,{class:`grow`}),ly(e).map(({label:e,run:t})=>f(P,{bare:!0,small:!0,icon:ut,iconLabel:Y(`list.compose`),onClick:t},e)),f(P,{bare:!0,small:!0,class:`commands`,icon:ln,onClick:t,children:[f(`span`,{class:`unseen`,children:Y(`commands.title`)}),f(`kbd`,{children:X(`commands`)})]})]})}
function my({desk:e}){let{state:t,reason:n}=e.own.value??{}
;return t!==`not_ready`||n!==`no_answer`?null:f(`div`,{class:`no-answer`,role:`alert`,children:[f(`p`,{children:Y(`own.noAnswer`)}),f(P,{small:!0,disabled:e.wanted.value!==null,onClick:()=>void e.go(`ready`),children:Y(`own.go`)})]})}
var hy=()=>document.getElementById(`write`)?.focus()
;function gy(e,t){return[..._y(e,t),...e2(e,t),...t2(e),...ly(e),...function(e){let t=e.lists.assigned.value.filter(({status:e})=>e===`parked`)
,r=(t,r)=>({session:i,nick:a})=>({group:`others`,label:Y(t,{name:n(a,i)}),icon:r,run:()=>void e.pull(i)})
;return[...t.map(r(`workbin.resumeWhom`,sa)),...rm(e).map(r(`pull.takeWhom`,ge))]}(e)]}
function _y(e,t){let{value:n}=e.current
;if(!n)return[];let{phase:r,inbox:a}=n.facts.value
,o=dl(n.facts.value)
;return[o&&{group:`here`,label:Y(a?`assign.title`:`transfer.long`),icon:gi,key:`transfer`,run:()=>w(`transfer`)},o&&{group:`here`,label:Y(`write.toColleagues`),icon:ii,key:`whisper`,run:()=>function(e){let{value:t}=e.current
;t&&(t.to.value=t.to.value===`staff`?`all`:`staff`),hy()
}(e)},(o||r===`wrap-up`)&&{group:`here`,label:Y(`finish.long`),icon:_,key:`finish`,run:n2},...cy(n),o&&!!a&&{group:`here`,label:Y(`finish.spam`),icon:i,run:()=>n.complete({spam:!0})},o&&!a&&{group:`here`,label:Y(`more.close`),icon:J,run:()=>n.model.thread.post({op:`close`})},r===`open`&&!a&&{group:`here`,label:Y(o?`more.leave`:`more.leaveCoaching`),icon:de,run:()=>n.leave()},{group:`here`,label:Y(`person.long`),icon:on,key:`person`,run:()=>t.showPerson()},r===`done`&&{group:`here`,label:Y(`done.close`),icon:J,run:()=>e.close(n.session)}].filter(e=>e!==!1)}
function e2(e,t){let[r]=e.offers.value
,i=r?n(r.nick,r.session):``
;return[r!==void 0&&{group:`self`,label:Y(`offer.acceptWhom`,{name:i}),icon:_,key:`accept`,run:()=>e.accept(r)},r!==void 0&&{group:`self`,label:Y(`offer.declineWhom`,{name:i}),icon:J,key:`decline`,run:()=>e.decline(r)},{group:`self`,label:Y(`own.toggle`),icon:ge,key:`ready`,run:()=>function(e){e.go(e.own.value?.state===`ready`?`not_ready`:`ready`)
}(e)},...fy().map(t=>({group:`self`,label:`${Y(`own.notReady`)}: ${dy(t)}`,icon:ge,run:()=>void e.go(`not_ready`,t)})),...Object.keys(md).filter(e=>e!==hd.value).map(e=>({group:`self`,label:Y(`sound.${e}`),icon:cr,run:()=>function(e){hd.value=e,pd.set(`loudness`,e),id(md[e])
}(e)})),{group:`self`,label:Y(`keys.title`),icon:fn,key:`keys`,run:t.showKeys},{group:`self`,label:Y(`own.signOut`),icon:mn,run:()=>void ui()}].filter(e=>e!==!1)}
function t2(e){let t=t=>()=>{let n=e.lists.near(t)
;n&&e.choose(n)
}
,r=e.held.value.map(t=>{let{last:n}=t.facts.value
,r=n?`, ${n.text.slice(0,60)}`:``
;return{group:`others`,label:`${t.name}${r}`,icon:ta,run:()=>e.choose(t.session)}})
;return[{group:`others`,label:Y(`keys.next`),icon:C,key:`next`,run:t(1)},{group:`others`,label:Y(`keys.previous`),icon:ia,key:`previous`,run:t(-1)},...r,...e.lists.assigned.value.map(({session:t,nick:r,subject:i})=>({group:`others`,label:[n(r,t),i].filter(Boolean).join(`, `),icon:ta,run:()=>e.choose(t)})),...mp.map(e=>({group:`others`,label:Q(`view.go`,{name:Q(`view.${e}`)}),icon:fn,run:()=>N(gp(e),{step:!0})}))]}
function n2(){let e=document.getElementById(tg)
;e?.contains(document.activeElement)?ig():e?.checkVisibility()?e.querySelector(`input`)?.focus():w(ng)
}
function r2({name:e,nth:t},n,r){let i={commands:r.showCommands,write:hy,part:i2}
;if(i[e])return i[e](),!0;if(e===`nth`&&t){let e=n.lists.near(t,!0)
;return e&&n.choose(e),e!==void 0}let a=gy(n,r).find(({key:t})=>t===e)
;return a?.run(),a!==void 0}
function i2(){let e=[document.querySelector(`.line.here`)?`.line.here`:`#ready`,`.roll`,`#write`,`.side button, .side input`].map(e=>document.querySelector(e)).filter(e=>e?.checkVisibility())
;e[(e.findIndex(e=>e?.closest(`aside, .roll, .composer`)?.contains(document.activeElement))+1)%e.length]?.focus()
}
function a2({desk:e}){return e.trouble.value?f(`p`,{class:`toast`,role:`alert`,children:[e.trouble.value,f(P,{bare:!0,small:!0,icon:J,iconLabel:Y(`trouble.close`),onClick:()=>e.trouble.value=``})]}):null}
function o2({one:e}){let{nick:t,contact:n,data:r}=e.facts.value
,{name:i}=e
,a=Object.entries(n).filter(([e,n])=>e!==`name`||n!==t)
;return f(`section`,{class:`contact-section`,children:[f(`div`,{class:`row who`,children:[f(na,{name:i,class:`big`}),f(`div`,{class:`grow`,children:[f(`h2`,{dir:`auto`,children:i}),f(s2,{facts:e.facts.value})]})]}),f(`dl`,{class:`facts`,children:[...a,...Object.entries(r)].map(([e,t])=>f(hc,{name:e,value:t},e))})]})}
function s2({facts:{identity:e,link:t}}){let n=e!==``||t?.verified
;return f(`p`,{class:`small-text soft row`,children:[n?f(_e,{size:`small`,class:`proved`}):f(on,{size:`small`}),f(`span`,{class:`cut`,children:e?Y(`person.proved`,{identity:D(e)}):Y(n?`person.verified`:`person.said`)})]})}
function c2({desk:e,one:t}){let{link:n,nick:r,unit:i,contact:a,data:o,phase:s,channel:c,invitedAs:l,isClosed:u,inbox:d}=t.facts.value
,{session:p}=t
,m=t.through!==``
,h=m||!G.value?p:``
,g=dc(n?.contact_id??p,h,`${n?.seq} ${d?.assignee} ${s===`reading`}`)
,_=n?.previous
,{value:v}=g.profile.data
,y=c!==``&&!v&&!!g.profile.problem.value
,{data:b}=ri(async()=>y?to(p):null,`${p} ${y}`)
,x=b.value?.address
,S=x?[{kind:`channel`,scope:c,value:x,verified:!1}]:[]
,C={name:v?.attributes.name??r,identifiers:v?.identifiers??S,channel:c}
;return f(mc,{contact:g,conversation:{session:p,name:t.name,unit:i,attributes:a,revision:JSON.stringify([n?.seq,g.profile.data.value?.version,o])},status:f(s2,{facts:t.facts.value}),actions:f(pa,{recipient:C,onOpen:t=>e.newMessage.value=t}),rareActions:!l&&(s!==`reading`||G.value)&&f(_a,{session:p,name:t.name,isOnChannel:c!==``,revision:u}),readOnly:!m&&!G.value,selected:t.past.value?.session,onOpen:n=>{h?t.past.value=n:e.choose(n.session)
},children:[x&&f(hc,{name:`channel`,value:co(x)}),Object.entries(o).map(([e,t])=>f(hc,{name:e,value:t},e)),_&&f(pc,{label:Y(`person.previous`),children:[k(_.agent),`, `,he(_.at)]})]})}
function l2({one:e}){let{here:t,me:r,consults:i}=e.facts.value
,a=[...t.values()].filter(({role:e})=>e!==`flow`)
;if(a.length===0)return null;let o=({role:t,nick:r})=>t===`customer`?n(r,e.session):r??``
;return f(`section`,{children:[f(`h2`,{children:Y(`people.title`)}),f(`ul`,{class:`people`,children:[a.map(t=>f(`li`,{class:u2(t)?`unseen-by-customer`:``,children:[f(na,{name:o(t),highlighted:t.party===r,...t.role===`bot`?{icon:or}:{}}),f(`span`,{class:`grow cut`,dir:`auto`,children:t.party===r?Y(`people.you`):o(t)}),f(`span`,{class:`small-text soft`,children:d2(t,e)}),dl(e.facts.value)&&i.filter(({agent:e})=>e===t.agent).map(t=>f(tf,{one:e,consult:t},t.consult))]},t.party)),i.filter(({agent:e})=>!e).map(t=>f(nf,{one:e,consult:t},`invitation ${t.consult}`))]})]})}
var u2=({audience:e=`all`})=>e!==`all`
;function d2(e,t){if(e.away)return Y(`people.away`);if(t.model.typists.value.has(e.party))return Y(`people.writes`);let n=t.facts.value.consults.find(({agent:t})=>t===e.agent)
;return n?Y(`people.${n.mode}`):e.audience===`supervisors`?Y(`people.watches`):u2(e)?Y(`people.coaches`):e.role===`customer`?_s(t.model):e.party===t.facts.value.me?Y(`people.youAnswer`):Y(e.role===`bot`?`people.bot`:`people.answers`)}
function f2({desk:e,one:t,isOpen:n,onClose:r}){let{phase:i,isClosed:a,service:o,audience:s}=t.facts.value
;return f(`aside`,{tabIndex:0,class:`side ${n?`open`:``}`,"aria-label":Y(`person.title`),children:[f(P,{bare:!0,small:!0,class:`fold`,icon:J,iconLabel:Y(`person.close`),onClick:r}),M()&&i!==`taking`&&o?f(c2,{desk:e,one:t}):f(B,{children:[f(o2,{one:t}),!M()&&f(up,{one:t},t.session)]}),i===`open`&&s===`all`&&!!A.value?.actions?.length&&f(uf,{one:t},t.session),i===`open`&&F(o)?.assist&&f(af,{one:t}),!a&&f(l2,{one:t}),(!e.isActive(t.session)||$.value===`all`)&&!e.only&&f(cp,{one:t})]})}
var p2=()=>new URLSearchParams(location.hash.slice(1)).get(`session`)?.trim().toLowerCase()||null
,m2=W(p2())
;addEventListener(`hashchange`,()=>m2.value=p2());
function h2({desk:e,session:t}){q(()=>ir(()=>e.socket.lastReceivedAt),[e]);
let n=L(!1)
,{value:r}=e.current
,i=e.offers.value.find(e=>e.session===t)
;return f(`div`,{class:`staff desk embedded`,children:[f(`main`,{children:[r&&!i?f(`div`,{class:`panel`,"data-phase":r.facts.value.phase,"data-session":t,children:[f(ty,{desk:e,one:r,onPerson:()=>n.value=!n.value}),f(f2,{desk:e,one:r,isOpen:n.value,onClose:()=>n.value=!1})]}):f(`section`,{class:`sheet wide`,"aria-label":Y(`empty.title`),children:f(`div`,{class:`empty`,children:i?f(`ul`,{"aria-label":Y(`offer.title`),children:f(cl,{offer:i,rings:!0,onAccept:()=>e.accept(i),onDecline:()=>e.decline(i)})}):f(`p`,{role:`status`,children:Y(`embedded.notYours`)})})}),f(a2,{desk:e})]}),e.newMessage.value&&f(ff,{desk:e,recipient:e.newMessage.value}),f(`footer`,{class:`status ${ci.value?``:`lost`}`,children:[f(`h1`,{class:`unseen`,children:`Holdfast`}),f(`span`,{class:`grow`}),f(pt,{state:e.socket.state.value})]})]})}
var g2=5e3
,_2=6e4
,e4=[`pointermove`,`pointerdown`,`keydown`,`focus`]
,t4=Date.now()
;for(let e
 of e4)addEventListener(e,()=>t4=Date.now());
var n4=()=>!document.hidden&&Date.now()-t4<_2
;function r4(e,t){t4=Date.now();
let n=!1
,r=()=>{(n=!n4())||e()
}
,i=()=>{n&&r()
}
,a=setInterval(r,t)
;for(let e
 of e4)addEventListener(e,i);
return()=>{clearInterval(a);
for(let e
 of e4)removeEventListener(e,i)
}}
var i4=50
,a4=20
;async function o4(e,t,n){let r={entries:[],cursor:``,partial:!1}
;for(let i=0
,a=0
;i<t&&a<t*a4;a+=1){let t=await R(`GET /v1/inbox`,{query:{...e,cursor:r.cursor,limit:i4}}).catch(e=>{if(!(e instanceof aa&&e.details.field===`view`))throw e})
;if(!t||(r.entries.push(...t.entries),r.partial||=t.partial,r.cursor=t.cursor??``,!r.cursor))break;n.filter&&(n.notBefore+=g2),i+=n.filter?t.entries.filter(n.filter).length/i4:Math.sign(t.entries.length)
}return r}
var s4=class extends mi{constructor(e,t=1){let n=t
,r={notBefore:0}
;super(()=>(r.notBefore=Date.now(),Promise.all(e.map(e=>o4(e,n,r))))),this.entries=V(()=>this.data.value?.flatMap(({entries:e})=>e)??[]),this.scan=r,this.showMore=()=>{n+=1,this.load()
}
}
}
,c4=[`waiting`,`answered`,`filing`,`finished`]
;function l4({phase:e,since:t}){return e===`done`?`finished`:e===`wrap-up`?`filing`:t||e===`taking`?`waiting`:`answered`}
var u4={waiting:(e,t)=>d4(e.since??`~`,t.since??`~`),answered:(e,t)=>d4(t.last?.at??``,e.last?.at??``),filing:(e,t)=>d4(e.last?.at??``,t.last?.at??``),finished:(e,t)=>d4(t.doneAt,e.doneAt)}
,d4=(e,t)=>e<t?-1:+(e>t)
;function f4(e){let t=t=>e.filter(({facts:e})=>l4(e)===t).sort((e,n)=>u4[t](e.facts,n.facts)).map(({session:e})=>e)
;return{waiting:t(`waiting`),answered:t(`answered`),filing:t(`filing`),finished:t(`finished`)}}
function p4(e){let t
;return V(()=>{let n=e()
;return t=t&&c4.every(e=>String(n[e])===String(t?.[e]))&&t?t:n})}
function m4(e,t){let n=new Set(c4.flatMap(e=>t[e]))
,r=new Set(c4.flatMap(t=>e[t]))
,i=i=>[...e[i].filter(e=>n.has(e)),...t[i].filter(e=>!r.has(e))]
;return{waiting:i(`waiting`),answered:i(`answered`),filing:i(`filing`),finished:i(`finished`)}}
function h4({desk:e,one:t,brief:n}){let{last:r,since:i,phase:a,customer:o,invitedAs:s,channel:c}=t.facts.value
,{value:l}=t.unread
,{name:u}=t
,d=t.model.typists.value.has(o)
,p=r?.by===t.facts.value.customer
,m=ai(()=>r?p?ic(r):cs(r.text):``,[r,p])
,h=e.chosen.value===t.session||a===`done`?``:t.unsent
,g=h||(d?Y(`line.writes`):a===`taking`?Y(`line.taking`):m)
,_=f(`span`,{class:`last cut ${d?`writes`:``}`,dir:`auto`,children:[h&&f(`b`,{class:`draft`,children:[Y(`line.draft`),` `]}),g]})
,v=pl(t.facts.value)
;return f(mh,{desk:e,session:t.session,name:u,channel:c,class:`${n?`brief`:``} ${l?`unread`:``}`,wait:i&&!n?{since:i,isOverdue:v}:null,time:r&&j(r.at),badges:f(B,{children:[l>0&&f(`span`,{class:`count`,children:[l,f(`span`,{class:`unseen`,children:[` `,Y(`line.unread`,{count:l})]})]}),f(ro,{channel:c,bare:!0}),v&&f(`span`,{class:`overdue`,children:Y(`line.overdue`)}),s&&f(`span`,{class:`invited ${s}`,children:Y(`invite.${s}`)}),n&&_]}),children:!n&&_})}
function g4({title:e,class:t,children:n}){return n.length===0?null:f(`section`,{class:t,"aria-label":e,children:[f(`h2`,{children:[f(`b`,{children:e}),` `,n.length]}),f(`ul`,{children:n})]})}
var _4=[`waiting`,`answered`,`filing`]
,e3=8e3
;function t3(e){let t=L(!1)
,n=gr(e.order.peek())
,r=gr(void 0)
,{value:i}=e.order
;n.current=t.value?m4(n.current,i):i;
let a=()=>{clearTimeout(r.current),t.value=!1
}
,o=()=>{clearTimeout(r.current),r.current=setTimeout(a,e3),t.value=!0
}
;q(()=>a,[]);
let s={onPointerMove:o,onPointerLeave:a,onFocusIn:o,onFocusOut:a}
;return{order:n.current,handlers:s}}
var n3=(e,t)=>t.flatMap(t=>e.conversations.value.get(t)??[])
;function r3({session:e,name:t,facts:n}){let{service:r,queue:i,channel:a,assigned:o,tags:s,overdue:c,phase:l}=n.value
,u=l===`done`?`closed`:l===`wrap-up`?`wrap_up`:`active`
;return{..._m,session:e,nick:t,service:r,queue:i,status:u,channel:a||null,agent:o||null,tags:[...s],overdue:!!c}}
function i3({desk:e,part:t,chats:n}){return f(g4,{class:t,title:Y(`list.${t}`),children:n.map(n=>f(h4,{desk:e,one:n,brief:t!==`waiting`},n.session))})}
function a3({desk:e,calm:{order:t,handlers:n}}){let r=_4.flatMap(n=>n3(e,t[n])).map(r3)
;return li(()=>{e.lists.liveRows.value=r
}),f(`div`,{class:`live-chats`,...n,children:_4.map(n=>f(i3,{desk:e,part:n,chats:n3(e,t[n])},n))})}
var o3=U(async()=>(await I(async()=>{let{default:e}=await import(`./review-Review.js`)
;return{default:e}},__vite__mapDeps([45,1,2,46]),import.meta.url)).default)
,s3=50
;function c3(e,{agent:t=``,queue:n=``}){return{mine:[{view:e,agent:t}],team:[{view:`waiting`,queue:n},{view:`unattended`,queue:n}],open:[{view:e,agent:t,queue:n}],snoozed:[{view:`parked`,agent:t}],follow_up:[{view:e}]}[e]}
function l3(e,t,n){let r=c3(t,o.value)
,i=ai(()=>n?e.lists.mine:new s4(r),[JSON.stringify(r)])
,a=ht(()=>im(e)[t]).value
,s=()=>n||e.bulk.selected.peek().length>0||Date.now()<i.scan.notBefore||void i.load()
,c=n?{}:sh(o.value)
;return q(()=>(i.scan.filter=ch(c)?e=>lh(e,c):void 0,i.load(),n?void 0:()=>i.cancel()),[i,n||e.lists.revision.value,JSON.stringify(c)]),q(()=>{let e=t===`follow_up`||!a||i.entries.peek().length===0
;i.data.peek()&&(n4()||e&&!document.hidden)&&s()
},[a]),q(()=>r4(s,g2),[i]),i}
function u3({desk:e,view:t,calm:{order:n,handlers:r}}){let{value:i}=o
,a=t===`mine`&&(i.agent??e.agent)===e.agent
,s=l3(e,t,a)
,c=function(e){let t=gr(void 0)
,{value:n}=e.lists.assigned
;return t.current=[...n,t.current].find(t=>t?.mentioned&&t.session===e.chosen.value),t.current?[t.current,...n]:n}(e)
,l=L(s3)
,u=e=>lh(e,i)
,d=t===`open`&&G.value?e.board.value:null
,p=d?ih(d).filter(u):[]
,m=d&&i.tag?ih(d).length:0
,h=[...p.slice(0,l.value),...a?c:s.entries.value]
,g=_4.flatMap(e=>n[e])
,_=fh(function(e,t){let n=gr(t)
,r=[...t]
;return n.current.forEach((t,n)=>{e.bulk.selected.value.includes(t.session)&&!e.isActive(t.session)&&!r.some(({session:e})=>e===t.session)&&r.splice(n,0,t)
}),n.current=r,r}(e,h).filter(e=>u(e)&&!g.includes(e.session)),a)
,v=_.flatMap(([,e])=>e)
,y=n3(e,a?n.finished:[]).filter(e=>u(r3(e))&&!v.some(({session:t})=>t===e.session))
,b=[...v,...y.map(r3)]
;li(()=>{e.lists.viewRows.value=b
});
let x=(a||!!d)&&n3(e,g).some(e=>u(r3(e)))
,S=p.length>l.value||s.data.value?.some(({cursor:e})=>e)
,C=()=>{l.value+=s3,s.showMore()
}
;return f(`div`,{class:`scroll`,...r,children:[_.map(([t,n])=>f(g4,{class:`entries`,title:Q(`group.${t}`),children:n.map(t=>f(eg,{desk:e,entry:t},t.session))},t)),S&&f(P,{bare:!0,small:!0,class:`more`,onClick:C,children:Q(`more`)}),f(i3,{desk:e,part:`finished`,chats:y}),f(d3,{listing:s,view:t,isEmpty:b.length===0&&!S&&!x,omitted:d?d.more.waiting+d.more.open+m:0}),t===`follow_up`&&f(o3,{})]})}
function d3({listing:t,view:n,isEmpty:r,omitted:i}){let[a,s]=[t.data.value,t.problem.value]
;if(s)return f(_i,{text:e()?dn(s):``});let c=[r&&Q(a?ch(o.value)?`empty.filtered`:`empty.${n}`:`loading`),ch(o.value)&&a?.some(({cursor:e})=>e)&&Q(`checked`,{count:t.entries.value.length}),a?.some(({partial:e})=>e)&&Q(`partial`),i>0&&Q(`omitted`,{count:i})]
;return f(`p`,{class:`remarks`,"aria-live":`polite`,children:c.filter(Boolean).join(` `)})}
var f3=[`late`,`overdue`,`waiting`,`active`,`wrap_up`,`open`]
;function p3(){let{queues:e=[],services:t=[],channels:n=[],agents:i=[],units:a=[]}=A.value??{}
,o=$.value!==`mine`||G.value
;return{state:f3.map(e=>({value:e,label:Q(`status.${e}`,{time:hr(ei.value)})})),queue:e.map(({queue:e})=>({value:e,label:S(e)})),service:t.map(({service:e})=>({value:e,label:y(e)})),channel:[{value:`web`,label:Q(`filter.web`)},...n.map(({channel:e})=>({value:e,label:se(e)}))],agent:o?i.map(e=>({value:e.agent,label:hi(e)})):[],unit:a.map(({unit:e,title:t})=>({value:e,label:t||e})),tag:r().map(e=>({value:e,label:te(e)}))}}
function m3(){let[e,t]=[o.value,p3()]
,n=e.text??``
,r=()=>N({...gp(`all`),q:n.trim()},{step:!0})
;return f(B,{children:[f(`div`,{class:`find`,role:`search`,children:[f(ln,{}),f(`input`,{type:`search`,dir:`auto`,"aria-label":Q(`search`),placeholder:Q(`search`),value:n,onInput:({currentTarget:e})=>N({text:e.value}),onKeyDown:e=>e.key===`Enter`&&!e.isComposing&&r()}),f(h,{label:Q(`filter`),icon:dr,class:`bare`,form:!0,lazy:!0,children:f(`form`,{children:oh.filter(e=>t[e].length>(e===`tag`?0:1)).map(n=>n===`agent`&&la.value?f(_n,{label:Q(`filter.agent`),choices:t.agent,chosen:k(e[n]??``),onChange:e=>N({agent:e})},n):f(m,{label:Q(`filter.${n}`),emptyLabel:Q(`filter.any`),choices:t[n],value:e[n]??``,onChange:({currentTarget:e})=>N({[n]:e.value})},n))})})]}),f(`div`,{class:`chips`,children:[oh.filter(t=>e[t]).map(n=>{let r=t[n].find(({value:t})=>t===e[n])?.label??(n===`agent`?k:String)(e[n]??``)
;return f(`button`,{type:`button`,class:`chip`,"aria-label":Q(`filter.remove`,{label:r}),onClick:()=>N({[n]:``}),children:[r,f(J,{size:`small`})]},n)}),T()&&oh.some(t=>e[t])&&f(fp,{}),n!==``&&f(P,{small:!0,icon:ln,onClick:r,children:Q(`search.all`)})]})]})}
function h3({desk:e,onCommands:t}){let n=$.value===`contacts`?`mine`:$.value
;li(()=>e.bulk.clear(),[n]);
let{value:r}=e.offers
,i=t3(e)
;return f(`aside`,{class:`lines`,"aria-label":Y(`list.title`),children:[f(`h1`,{class:`unseen`,children:Y(`list.title`)}),f(py,{desk:e,onCommands:t}),f(`p`,{class:`unseen`,role:`alert`,children:r[0]&&sl(r[0],`notify.offer`)}),f(g3,{desk:e}),f(am,{desk:e}),f(my,{desk:e}),f(_3,{desk:e}),f(`ul`,{class:`offers`,"aria-label":Y(`offer.title`),children:r.map((t,n)=>f(cl,{offer:t,rings:n===0,onAccept:()=>e.accept(t),onDecline:()=>e.decline(t)},t.reservation))}),f(a3,{desk:e,calm:i}),n===`all`?f(ap,{desk:e}):f(B,{children:[f(m3,{}),f(u3,{desk:e,view:n,calm:i},n)]}),f(ep,{desk:e})]})}
function g3({desk:e}){let t=[...e.held.value.filter(({facts:e})=>pl(e.value)).map(({name:e})=>Y(`sheet.overdue`,{name:D(e)})),...e.lists.unread.value.map(({nick:e,session:t})=>Y(`notify.reply`,{name:D(n(e,t))}))]
;return f(`p`,{class:`unseen`,"aria-live":`assertive`,children:t.join(` `)})}
function _3({desk:e}){let t=({model:e})=>e.outbox.value.some(({state:e,frame:t})=>e===`refused`&&t.kind!==`read`)||e.files?.uploads.value.some(({error:e})=>e)
,n=[...e.conversations.value.values()].filter(n=>!n.isHeld&&n!==e.current.value&&t(n))
;return f(`div`,{class:`rejected`,"aria-live":`assertive`,children:n.map(({session:t,name:n})=>f(P,{small:!0,icon:s,onClick:()=>e.choose(t),children:f(`span`,{class:`cut`,children:Y(`list.rejected`,{name:D(n)})})},t))})}
var e6=2
,t6=({frame:e})=>e.op===`send`||e.op===`note`
;function n6({desk:e}){let{value:t}=e.own
,n=t?.load??t?.busy??0
,r=t?.work?.map(({work:e,weight:t})=>`${D(e)} (${t})`).join(`, `)
,i=[...e.conversations.value.values()].reduce((e,{model:t})=>e+t.outbox.value.filter(t6).length,0)
,a=[...e.board.value?.queues??[]].sort((e,t)=>t.waiting-e.waiting).slice(0,e6)
;return f(B,{children:[t&&f(`span`,{children:[f(`b`,{children:n}),` `,Y(n===t.busy?`status.room`:`status.load`,{capacity:t.capacity??0})]}),r&&f(`span`,{class:`cut`,children:Y(`status.external`,{names:r})}),a.map(({queue:e,waiting:t,longest_since:n})=>f(`span`,{children:[S(e),`:`,` `,t?Y(`status.line`,{count:t,time:n?cn(_r(n)):``}):Y(`status.nobody`)]},e)),!ci.value&&f(B,{children:[i>0&&f(`span`,{children:Y(`status.unsent`,{count:i})}),f(`button`,{type:`button`,class:`keys`,onClick:()=>e.socket.probe(),children:Y(`status.try`)})]}),ed.value&&hd.value!==`off`&&f(`span`,{class:`mute`,children:Y(`status.mute`)})]})}
function r6({desk:e}){let t=e.own.value?.state===`ready`
,n=e.lists.listed.value.length>0||Object.values(im(e)).some(Boolean)
,r=e.board.value?.queues.reduce((e,{waiting:t})=>e+t,0)
,[i]=e.offers.value
;return i?f(`section`,{class:`sheet wide`,"aria-label":Y(`empty.title`),children:f(`div`,{class:`empty`,children:[f(a6,{}),f(`h2`,{children:sl(i,`title.offer`)}),f(`p`,{children:Y(`empty.offer`,{key:X(`accept`)})})]})}):f(`section`,{class:`sheet wide`,"aria-label":Y(`empty.title`),children:f(`div`,{class:`empty`,children:[f(a6,{}),f(`h2`,{children:r?Y(`empty.queued`,{count:r}):Y(n||r===void 0?`empty.some`:`empty.nobody`)}),f(`p`,{children:Y(t?`empty.ready`:`empty.notReady`)}),!t&&e.own.value&&f(P,{primary:!0,onClick:()=>{gd(),e.go(`ready`)
},children:Y(`own.go`)})]})})}
function i6({desk:e,session:t}){let{value:r}=e.visits.reading
,i=r?.problem.value
,a=e.lists.entryOf(t)
,o=a?.readable===!1
,s=i?.code===`session_erased`?`erased`:`gone`
,c=a?n(a.nick,t):Q(`conversation`)
;return f(`section`,{class:`sheet wide`,"aria-label":c,children:[f(`header`,{children:[f(e1,{desk:e}),f(`h2`,{class:`cut`,dir:`auto`,children:c})]}),f(`div`,{class:`empty`,children:[f(`p`,{role:`status`,children:Q(o?`unreadable`:i||!r?s:`loading`)}),o&&f(P,{primary:!0,disabled:e.pulling.value.has(t),onClick:()=>void e.pull(t),children:Q(`take`)})]})]})}
var a6=()=>f(`svg`,{class:`kelp`,viewBox:`0 0 320 190`,width:`320`,height:`190`,"aria-hidden":`true`,children:[f(`path`,{class:`sea`,d:`M20 20c20 0 20 5 40 5s20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5`}),f(`path`,{class:`leaf`,d:`M159 121Q154 110 142 105Q148 117 159 121zM161 109Q172 109 182 98Q168 99 161 109zM163 96Q158 85 145 79Q151 92 163 96zM165 82Q177 81 186 70Q172 72 165 82zM165 67Q159 57 146 53Q154 65 165 67zM164 51Q175 48 182 35Q169 40 164 51zM161 33Q163 22 155 11Q154 25 161 33zM135 127Q126 122 116 127Q126 132 135 127zM125 111Q133 105 134 93Q125 100 125 111zM118 93Q111 85 99 85Q107 94 118 93zM115 73Q126 72 131 61Q120 64 115 73zM117 53Q124 45 121 34Q114 43 117 53zM186 128Q188 119 180 110Q178 122 186 128zM194 114Q204 117 214 109Q202 107 194 114zM199 97Q196 87 185 82Q189 94 199 97zM201 79Q211 78 216 67Q205 70 201 79zM198 60Q202 51 195 42Q192 53 198 60z`}),f(`path`,{class:`rock`,d:`M108 186c-3-15 18-26 50-26 34 0 57 10 54 26z`}),f(`path`,{class:`stem`,d:`M160 150C150 118 176 86 160 30M160 150C128 128 108 92 118 50M160 150C196 130 206 96 198 58`}),f(`path`,{class:`stem`,d:`M160 150C156 160 136 156 126 172M160 150C160 162 148 162 145 178M160 150C164 160 184 156 194 172M160 150C160 162 172 162 175 178M160 150C161 162 159 168 160 180`})]})
,o6=5e3
,s6=W(!1)
,c6=V(()=>!la.value||s6.value||$.value===`open`||$.value===`all`)
,l6=!1
;function u6(e){l6=e.send({op:`follow`,what:`board`})
}
var d6=e=>c6.subscribe(()=>f6(e))
;function f6(e){l6||e.state.peek()!==`connected`||e.send({op:`follow`,what:`board`,parts:c6.peek()?[`queues`,`waiting`,`open`]:[`queues`]})
}
var p6
;async function m6(){let{services:e,revision:t}=A.peek()??{}
;if(!e?.some(st)||t&&t===p6)return;let n=await R(`GET /v1/workbins`,{query:la.peek()?{agents:`none`}:{}}).catch(()=>null)
;n&&([ft.value,p6]=[n.workbins,t])
}
async function h6({socket:e,lists:t,board:n}){l6=!1;
let r=la.peek()&&n.peek()!==null
;r&&(f6(e),await p(Math.random()*o6),e.state.peek()!==`connected`)||(await a(),r||f6(e),await m6(),t.refresh(r?[0]:void 0))
}
function g6(e,t){let n=new Set([...A.peek()?.queues??[],...e.peek()?.queues??[]].map(({queue:e})=>e))
;t.queues.some(({queue:e})=>!n.has(e))&&a(),e.value=t
}
var _6=({session:e},t)=>({path:{session:e},body:{id:nt(),...t}})
,eb=async e=>(await z(`POST /v1/sessions/{session}/pull`,_6(e,e.agent?{from:e.agent}:{})),Q(`done.taken`))
;async function tb({session:e,status:t,agent:n,readable:r}){if(!r||t===`follow_up`)return;let i=await R(`GET /v1/inbox/{session}`,{path:{session:e}})
;if((i.status===`active`||i.inbox&&i.agent)&&i.agent!==n)throw new nb(Q(`failed.taken`,{name:D(k(i.agent??``))}));if(t===`parked`&&(i.status===`waiting`||i.status===`open`))throw new nb(Q(`failed.woken`))}
var nb=class extends Error{}
;async function rb(e,t,n){let r=n?{due:new Date(tn.now()+n).toISOString()}:null
,i=e.status===`parked`?await pb(e):r
;if(!i)return!1;try{return await z(`POST /v1/sessions/{session}/park`,_6(e,{...i,workbin:`agent:${t}`})),!0}catch(e){if(e instanceof aa&&e.code===`not_async`)return!1;throw e}}
var ib=({target:e,label:t},n)=>async r=>{let i=D(t)
;return await tb(r),`agent`in e&&!r.inbox&&await rb(r,e.agent,n)?Q(`done.moved`,{name:i}):(await z(`POST /v1/sessions/{session}/transfer`,_6(r,e)),Q(`agent`in e?r.inbox?`done.assigned`:`done.offered`:`done.transferred`,{name:i}))}
,ab=e=>async t=>(await z(`POST /v1/sessions/{session}/tags`,_6(t,{add:[e]})),Q(`done.tagged`,{name:te(e)}))
;async function ob(e,t){await tb(e);
let n=!!e.inbox&&T()
;return await z(`POST /v1/sessions/{session}/conclude`,_6(e,{...t,...n&&{undoable:n}})),n}
var sb=e=>async t=>t.status===`follow_up`?(await z(`POST /v1/follow-ups/{session}/dismiss`,{path:{session:t.session}}),Q(`done.dismissed`)):await ob(t,e?{disposition:e}:{})?{text:Q(`done.closed`)}:Q((await fb(t).catch(()=>null))?.state===`online`?`done.left`:`done.closed`)
,cb=async e=>e.status===`follow_up`?sb(``)(e):await ob(e,{spam:!0})?{text:Q(`done.spam`)}:Q(`done.spam`)
,lb=async e=>(await z(`POST /v1/sessions/{session}/pull`,_6(e,{})),Q(`done.undone`))
,ub=async({session:e})=>(await z(`POST /v1/records/{session}/reopen`,{path:{session:e},header:{"Idempotency-Key":nt()},body:{}}),Q(`done.undone`))
,db=e=>async({session:t})=>e(await R(`GET /v1/inbox/{session}`,{path:{session:t}}))
,fb=({session:e})=>R(`GET /v1/sessions/{session}`,{path:{session:e}})
;async function pb(e){let{seq:t}=await fb(e)
,{parked:n}=await R(`GET /v1/records/{session}`,{path:{session:e.session}})
;return n&&Date.parse(n.due)>tn.now()?{after:t,due:n.due,on_due:n.on_due}:null}
function mb(e){let{code:t}=e
;return t===`not_assigned`||t===`not_in_session`?Q(`failed.notYours`):t===`session_closed`||t===`session_stopped`?Q(`failed.ended`):t===`no_target`?Q(`failed.target`):pr(e)}
var hb=class{constructor(){this.selected=W([]),this.results=W([]),this.total=W(0)
}
get isRunning(){return this.results.value.length<this.total.value}
clear(){this.selected.value=[],this.isRunning||(this.total.value=0)
}
select(e,t){let n=this.selected.value.filter(t=>!e.includes(t))
;this.selected.value=t?[...n,...e]:n
}
async run(e,t){this.results.value=[],this.total.value=e.length;
for(let n
 of e){let e=await t(n).then(e=>typeof e==`string`?{entry:n,isDone:!0,text:e}:{entry:n,isDone:!0,...e,remedy:`undo`},e=>({entry:n,isDone:!1,remedy:e instanceof aa&&e.code===`already_closed`?`reopen`:void 0,text:e instanceof nb?e.message:dn(e,mb)}))
;this.results.value=[...this.results.value,e],e.isDone&&this.select([n.session],!1)
}}
}
,gb=30
,_b=3e3
,e8=5
,t8=[`created`,`message`,`message_edited`,`message_deleted`,`attachment_pending`,`attachment_failed`,`delivery_recorded`,`delivery_status`,`resend_requested`,`queued`,`assigned`,`left`]
,n8=e=>e.type===`notice`?e.kind===`file`||e.kind===`url`:t8.includes(e.type)
,r8=class{constructor(e){this.since=W(null),this.isOutdated=!1,this.isReading=!1,this.read=e
}
async refresh(){if(this.isOutdated=!0,!this.isReading){this.isReading=!0;
for(let e=0
;this.isOutdated&&e<=e8;){await new Promise(t=>setTimeout(t,e?_b:gb)),this.isOutdated=!1;
try{this.since.value=await this.read(),e=0
}catch{this.isOutdated=!0,e+=1
}}this.isReading=!1
}}
}
,i8=async e=>(await R(`GET /v1/sessions/{session}`,{path:{session:e}})).waiting_since??null
,a8=[`inbox_changed`,`completing`,`completion_canceled`,`closed`,`parked`,`tags_changed`,`transferred`]
,o8=class{constructor(e,t,n){this.to=W(`all`),this.fresh=W(void 0),this.past=W(null),this.dialog=W(null),this.trouble=W(``),this.isSending=W(!1),this.pinned=W(0),this.reportedSeen=0,this.seen=W(0),this.next=ul,this.session=e,this.store=t.store,this.agent=t.agent,this.source=W(n);
let r=tn.now()
,i=()=>n!==`record`&&!this.next.inbox&&!this.next.isClosed
,a=()=>t.conversations?.peek().has(e)??!0
,o=new r8(async()=>i()&&a()?(t.waitingSince??i8)(e):null)
,s=a=>{n!==`record`&&Date.parse(a.at)>=r&&(a8.includes(a.type)&&t.lists?.refresh(),this.next.phase===`open`||this.next.phase===`wrap-up`)&&(this.source.value=`own`),lt(a)&&t.rechecks?.soon(e);
let s=a.type===`message_redacted`&&a.field?this.model.eventList:[a]
;this.next=s.reduce((e,n)=>_l(e,n,t.agent),this.next),i()&&n8(a)&&o.refresh()
}
;this.model=n===`record`?ms(e,{onEvent:s}):t.socket.open(e,{serverStarts:n===`assigned`,onEvent:s});
let c=V(()=>this.model.events.value.length?this.next:ul)
;this.facts=V(()=>n===`record`?{...c.value,phase:`reading`,isClosed:!0}:gl(hl(c.value,this.source.value===`visit`),o.since.value)),K(()=>{if(this.facts.value.phase===`done`)for(let e
 of[`finish`,`result`,`park`])this.draft(e).value=``
}),V(()=>!!this.facts.value.inbox&&this.facts.value.mention).subscribe(e=>{e&&!this.draft(`all`).peek()&&(this.to.value=`staff`)
});
for(let e
 of[this.model.events,this.isSending])e.subscribe(()=>n0(this));
this.unread=V(()=>this.news().length)
}
get name(){let{nick:e,contact:t}=this.facts.value
;return n(ar(e)||t.name,this.session)}
get isHeld(){let{inbox:e,phase:t}=this.facts.value
;return!e&&t!==`reading`}
get through(){let{value:e}=this.facts
;return ml(e)&&(!e.inbox||e.inbox.assignee===this.agent)?this.session:``}
get hasPendingWrites(){return this.isSending.value||this.draft(`sent`).value?!0:this.model.outbox.value.some(({frame:e})=>e.kind!==`read`)||!!this.model.files?.uploads.value.length}
draft(e){return er(this.store,`session.${this.session}.draft.${e}`)}
written(e){return new _1(this.store,`session.${this.session}.draft`,e)}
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
get hasModel(){return F(this.facts.value.service)?.assist_model===!0}
get canPark(){let{value:e}=this.facts
,t=F(e.service)
;return dl(e)&&!!(e.inbox||t?.async||t?.leave_message&&e.data[`system.deferred`])}
park(e={}){this.request({op:`park`,after:this.lastShown,...e})
}
complete({after:e=this.lastShown,with_reply:t,...n}={}){let r=T()&&{undoable:!0,...t&&{with_reply:t}}
,i=this.facts.peek().inbox&&{after:e,...r}
;this.request({op:`conclude`,...i,...n})
}
async readLateEvents(){for(let e
 of await gs(this.session))e.seq>this.lastShown&&this.model.receive({event:e});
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
;return!(e?.unread&&e.assignee===this.agent&&!n||t)||r<=this.reportedSeen?!1:(await R(`POST /v1/sessions/{session}/seen`,{path:{session:this.session},body:{id:nt(),after:r}}),this.reportedSeen=r,!0)}
open(){this.fresh.value=this.news().at(-1)
}
news(){let{customer:e,read:t,consults:n}=this.facts.value
,r=Math.max(t,this.seen.value)
,{value:i}=this.model.events
,a=[]
;for(let t=i.length-1
;t>=0;--t){let o=i[t]
;if(!o||o.seq<=r)break;let s=n.some(({consult:e})=>e<o.seq)&&o.audience===`staff`
;(o.type===`attachment_pending`||is(o)!==null&&!(`attachment`in o))&&(o.by===e||s&&!this.model.isMine(o.by))&&a.push(o.seq)
}return a}
}
,s8=[200,1500]
,c8=3e4
,l8=4
,u8=class{constructor(e){this.mine=new s4([{view:`mine`}],l8),this.assigned=V(()=>this.mine.entries.value.filter(e=>!this.desk.isActive(e.session)&&(e.mentioned||!eh(e)))),this.unread=V(()=>this.assigned.value.filter(e=>th(e,this.desk.agent))),this.liveRows=W([]),this.viewRows=W([]),this.listed=V(()=>{let e=new Set(this.liveRows.value.map(({session:e})=>e))
;return[...this.liveRows.value,...this.viewRows.value.filter(({session:t})=>!e.has(t))]}),this.revision=W(0),this.refreshes=[],this.chosenRow=0,this.desk=e
}
start(){let e=r4(()=>void this.mine.load(),c8)
,t=this.desk.chosen.subscribe(e=>{let t=this.listed.peek().findIndex(({session:t})=>t===e)
;this.chosenRow=Math.max(0,t)
})
;return()=>{e(),t();
for(let e
 of this.refreshes)clearTimeout(e);
this.mine.cancel()
}}
refresh(e=s8){if(this.desk.only)return;for(let e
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
,d8=2e3
,f8=class{constructor(){this.all=W([]),this.told=new Set
}
add(e){this.told.add(e.reservation);
let t=this.all.value.find(({reservation:t})=>t===e.reservation)
,n=[...this.without(e.reservation),{...e,heard:t?.heard??tn.now()}]
;this.all.value=n.sort((e,t)=>Date.parse(e.deadline)-Date.parse(t.deadline)),setTimeout(()=>this.end(e.reservation),Date.parse(e.deadline)-tn.now()+d8)
}
end(e){this.all.value.some(t=>t.reservation===e)&&(this.all.value=this.without(e))
}
proveAgain(){this.told=new Set,setTimeout(()=>{this.all.value=this.all.value.filter(({reservation:e})=>this.told.has(e))
},d8)
}
without(e){return this.all.value.filter(t=>t.reservation!==e)}
}
,p8=300
;function m8(e){return K(()=>{let{value:t}=e.current
;if(!t||!fu.value||e.socket.state.value!==`connected`)return;t.model.events.value;
let n=setTimeout(async()=>{t.look(),await t.markSeen().catch(()=>!1)&&e.lists.refresh()
},p8)
;return()=>clearTimeout(n)})}
var h8=500
,g8=20
,_8=6e4
,ex=6e5
;async function tx(e){let t={session:e.session}
;try{for(let n=0
,r=0
;n<g8;n+=1){let{events:n,more:i,next:a}=await R(`GET /v1/sessions/{session}/events`,{path:t,query:{from:r,limit:h8,wait:0}})
;if(e instanceof E&&e.showStored(n.filter(e=>`masked`in e)),!i)break;r=a
}return!1}catch(e){return rt(e)}}
var nx=class{constructor(e){this.allAt=Date.now(),this.desk=e
}
start(){return r4(()=>{this.allFinished(),ot()
},ex)}
async now(e){let t=this.desk.conversations.peek().get(e)
;t&&t.source.peek()!==`record`&&!ml(t.facts.peek())&&await tx(t.model)&&x(e)
}
soon(e){setTimeout(()=>void this.now(e),ca)
}
allFinished(){if(!(Date.now()-this.allAt<_8)){this.allAt=Date.now();
for(let e
 of this.desk.order.peek().finished)this.now(e)
}}
}
,rx=6048e5
,ix=3e4
;function ax(e,t){setTimeout(()=>{let n=e.get(`seen`)??{}
,r=Date.now()
;for(let e
 of t())n[e]=r;
for(let t
 of e.keys(`session.`)){let i=t.split(`.`)[1]??``
;n[i]??=r,r-n[i]>rx&&e.remove(t)
}let i=new Set(e.keys(`session.`).map(e=>e.split(`.`)[1]))
;e.set(`seen`,Object.fromEntries(Object.entries(n).filter(([e])=>i.has(e)))),nr()
},ix)
}
var ox=3e3
,sx=class{constructor(e){this.reading=W(null),this.released=new Set,this.idle=new Set,this.desk=e
}
start(){let{desk:e}=this
;for(let t
 of e.store.keys(`session.`)){let[,n,r]=t.split(`.`)
;n&&r===`out`&&e.open(n,`visit`)
}let t=setInterval(()=>this.releaseIdle(),ox)
,n=e.chosen.subscribe(()=>this.load())
;return()=>{clearInterval(t),n(),this.reading.peek()?.cancel()
}}
load(){let{desk:e}=this
,t=e.chosen.peek()??``
,n=e.conversations.peek().get(t)?.source.peek()
,r=t&&(n?n===`record`:e.lists.entryOf(t)?.readable!==!1)
;this.reading.peek()?.cancel(),this.reading.value=r?new mi(()=>this.read(t)):null,this.reading.peek()?.load()
}
async read(e){let{desk:t}=this
,n=await R(`GET /v1/inbox/{session}`,{path:{session:e}}).catch(t=>{if(t instanceof aa&&t.retryable)throw t;rt(t)&&x(e)
})
;t.chosen.peek()!==e||t.only&&!n?.inbox||(n&&n.status!==`closed`&&n.status!==`follow_up`?t.open(e,`visit`):this.showRecord(e,await gs(e)))
}
showRecord(e,t){let{model:n,source:r}=this.desk.open(e,`record`)
;if(r.peek()===`record`){n.thread.seq>0&&n instanceof E&&n.showStored(t);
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
,cx=10
,lx=3e3
,ux=class{constructor(e,t=null){this.conversations=W(new Map),this.own=W(null),this.wanted=W(null),this.board=W(null),this.trouble=W(``),this.chosen=V(()=>this.only??o.value.open?.toLowerCase()??null),this.current=V(()=>$.value===`contacts`?null:this.conversations.value.get(this.chosen.value??``)??null),this.held=V(()=>[...this.conversations.value.values()].filter(({isHeld:e})=>e)),this.offered=new f8,this.offers=this.offered.all,this.lists=new u8(this),this.bulk=new hb,this.visits=new sx(this),this.newMessage=W(null),this.pulling=W(new Set),this.since=Date.now(),this.rechecks=new nx(this),this.ends=[],this.chosenFrom=!1,this.only=t,this.agent=e.agent,this.store=new sn(`localStorage`,`holdfast.desk.${e.agent}.`),this.tab=new sn(`sessionStorage`,`holdfast.desk.${e.agent}.`),this.socket=new me(e,{store:this.store,onFrame:e=>this.receive(e),onConnect:()=>this.onConnect()}),this.order=p4(()=>f4(this.held.value.map(({session:e,facts:t})=>({session:e,facts:t.value}))));
for(let e
 of this.tab.get(`finished`)??[])this.open(e,`own`);
this.ends.push(K(()=>this.keepFinished(this.order.value.finished)),m8(this),v(e=>this.closeErased(e)),fu.subscribe(e=>void(e&&this.rechecks.allFinished())),K(()=>{fu.value&&pe(()=>this.current.value?.unread.value&&this.current.value.open())
}))
}
start(){this.ends.push(this.visits.start(),this.rechecks.start(),d6(this.socket)),this.socket.start(),this.only||this.ends.push(this.lists.start()),this.ends.push(this.chosen.subscribe(e=>void(e&&a()))),ax(this.store,()=>this.conversations.value.keys())
}
stop(){for(let e
 of this.ends)e();
this.socket.stop()
}
time(){return tn.now()}
get isSettled(){return Date.now()-this.since>lx}
get isServing(){let{value:e}=this.own
;return e?.state!==`not_ready`||e.busy>0||this.wanted.value===`ready`}
get wantsToWrite(){return this.chosenFrom!==!1&&(this.chosenFrom===mu||document.activeElement===document.body)}
choose(e,n=!0){this.chosenFrom=n&&!hp()&&mu;
let r=this.current.peek()
;t(()=>{let t={open:e??``,...n&&{item:``},...n&&$.peek()===`contacts`&&{view:``}}
;this.only||N(t,{step:n&&e!==this.chosen.peek()}),this.current.value?.open()
}),r&&r.session!==e&&this.closeIfParked(r),e&&n&&this.rechecks.now(e)
}
isActive(e){let t=this.conversations.value.get(e)
;return!!t?.isHeld&&ml(t.facts.value)}
async pull(e,t){if(this.pulling.value.has(e))return;this.pulling.value=new Set(this.pulling.value).add(e);
let n=this.chosen.peek()
;try{await z(`POST /v1/sessions/{session}/pull`,{path:{session:e},body:{id:nt(),...t&&{from:t}}}),this.showAssigned(e,n)
}catch(e){this.trouble.value=dn(e)
}finally{this.pulling.value=new Set([...this.pulling.value].filter(t=>t!==e)),this.lists.refresh()
}}
showAssigned(e,t=this.chosen.peek()){this.open(e,`own`),t===this.chosen.peek()&&this.choose(e),this.lists.refresh()
}
chooseLiveChat(e=c4.flatMap(e=>this.order.value[e])[0]){e&&!this.chosen.value&&$.value===`mine`&&!hp()&&this.choose(e,!1)
}
accept({reservation:e,session:t}){this.offered.end(e);
let{model:n}=this.open(t,`assigned`)
;this.choose(t),n.thread.post({op:`accept`,reservation:e,id:`accept-${e}`})
}
decline({reservation:e,session:t}){this.socket.send({op:`decline`,session:t,reservation:e,id:`decline-${e}`})&&this.offered.end(e)
}
async go(e,t=``){let n={id:nt(),state:e,...t?{reason:t}:{}}
;this.wanted.value=e;
try{await z(`POST /v1/agents/me/state`,{body:n})
}catch(e){e instanceof aa&&(this.trouble.value=pr(e.details))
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
let r=new o8(e,this,t)
;return this.conversations.value=new Map(this.conversations.value).set(e,r),t===`assigned`&&this.watchRefusal(r),r}
watchRefusal({session:e,model:t}){let n=K(()=>{let r=t.outbox.value.find(({frame:e,state:t})=>e.op===`accept`&&t===`refused`)
;(t.events.value.length!==0||r)&&queueMicrotask(()=>{n(),r&&(this.trouble.value=pr(r.refusal??{}),t.withdraw(r),t.events.value.length===0&&this.close(e))
})
})
}
onConnect(){this.since=Date.now(),this.offered.proveAgain(),h6(this);
let e=new Set(this.conversations.value.keys())
;setTimeout(()=>this.settle(e),lx)
}
settle(e){if(this.socket.state.value===`connected`){for(let{session:t,model:n}
of this.held.value)e.has(t)&&n.thread.seq===0&&n.thread.outbox.length===0&&this.close(t);
this.chooseLiveChat()
}}
receive(e){if((e.alert||e.agent&&e.agent.busy!==this.own.value?.busy)&&this.lists.refresh(),e.offer)this.offered.add(e.offer);
else if(e.offer_ended)this.offered.end(e.offer_ended.reservation);
else if(e.agent)this.own.value=e.agent;
else if(e.board)g6(this.board,e.board);
else if(e.refused?.field===`parts`)u6(this.socket);
else if(e.event&&e.session){if(this.visits.released.has(e.session)&&e.event.seq>1)return;let t=this.open(e.session,`assigned`)
;this.chooseLiveChat(e.session),t.model.receive(e)
}}
keepFinished(e){this.tab.set(`finished`,e.slice(0,cx));
for(let t
 of e.slice(cx))t!==this.chosen.peek()&&queueMicrotask(()=>this.close(t))
}
}
;function dx(){let e=si.value?.agent
,{value:t}=m2
,n=ai(()=>si.value?new ux(si.value,t):null,[e,t])
;return q(()=>{if(!n)return;n.start(),!t&&ur.get(`push`)&&I(async()=>{let{resumePush:e}=await import(`./preferences-push.js`)
;return{resumePush:e}},__vite__mapDeps([47,43,1,2]),import.meta.url).then(({resumePush:e})=>e());
let e=t?void 0:_d(n)
;return()=>{e?.(),n.stop()
}},[n]),n?t?f(h2,{desk:n,session:t},t):f(fx,{desk:n},e):f(ee,{})}
function fx({desk:e}){let t=L(null)
,n=L(!1)
,r=L(null)
,i=L(!1)
,{value:a}=e.current
,{value:s}=e.chosen
,c=$.value===`contacts`
,l=ht(()=>$.value===`all`&&!!o.value.item).value
,u=!s&&!l&&!c
,d=ai(()=>({showCommands:()=>t.value=t.value?null:gy(e,d),showKeys:()=>n.value=!0,showPerson:e=>i.value=e??!i.value}),[e])
,p=ht(()=>la.value&&!!e.board.value?.waiting.length).value
;gt(()=>{s6.value=t.value!==null
}),q(()=>{p&&t.peek()&&(t.value=gy(e,d))
},[p]),q(()=>{let t=t=>{let n=t.target
,r=n.matches(`input, textarea, select`)
,a=t.defaultPrevented||t.isComposing?null:al(t)
;if(!a||a.name===`keys`&&r)return;let o=document.querySelector(`dialog[open], :popover-open`)!==null
,s=a.name===`finish`&&n.closest(`form.conclude`)
;(!o||a.name===`commands`||s)&&(a.name===`write`&&(i.value=!1),r2(a,e,d)&&t.preventDefault())
}
;return window.addEventListener(`keydown`,t),()=>window.removeEventListener(`keydown`,t)},[e]);
let m=gr(null)
;return li(()=>{i.value=!1,!s&&document.activeElement===document.body&&m.current?.focus(),m.current=document.querySelector(`.line[data-session="${CSS.escape(s??``)}"]`),m.current?.scrollIntoView({block:`nearest`})
},[s]),q(()=>{ma.peek()&&s&&(e.visits.load(),e.lists.refresh(),e.rechecks.now(s))
},[ma.value]),f(dt,{page:c?`contacts`:`inbox`,socket:e.socket,status:f(n6,{desk:e}),isServing:e.isServing,onKeys:d.showKeys,class:c||u?`desk`:`desk full-width`,children:[f(`main`,{class:u?`shows-list`:``,children:[f(h3,{desk:e,onCommands:d.showCommands}),l?f(op,{}):c?f(lp,{opened:r}):a?f(`div`,{class:`panel`,"data-phase":a.facts.value.phase,"data-session":a.session,children:[f(ty,{desk:e,one:a,onPerson:()=>d.showPerson()}),f(f2,{desk:e,one:a,isOpen:i.value,onClose:()=>i.value=!1})]},a.session):s?f(i6,{desk:e,session:s}):f(r6,{desk:e}),f(a2,{desk:e})]}),t.value&&f(hf,{all:t.value,customer:a?.name??``,onContact:e=>{e.contact_id===a?.facts.value.link?.contact_id?d.showPerson(!0):r.value=e
},onClose:()=>t.value=null}),r.value&&f(fc,{summary:r.value,conversation:a&&e.isActive(a.session)?{session:a.session,name:a.name}:void 0,actions:f(pa,{recipient:{name:r.value.names[0]??``,identifiers:r.value.identifiers},onOpen:t=>{r.value=null,e.newMessage.value=t
}}),onOpen:({session:t})=>{r.value=null,e.choose(t)
},onClose:()=>r.value=null}),e.newMessage.value&&f(ff,{desk:e,recipient:e.newMessage.value}),n.value&&f(mf,{onClose:()=>n.value=!1})]})}
var px=520
;function mx({height:e,scale:t}){let n=hp()&&e*t<px
;document.body.classList.toggle(`short`,n),document.body.style.setProperty(`--visible-height`,n?`${e*t}px`:null),n&&t===1&&scrollTo(0,0)
}
function hx(){let e=window.visualViewport
;if(e){mx(e);
for(let t
 of[`resize`,`scroll`])e.addEventListener(t,()=>mx(e))
}navigator.serviceWorker?.addEventListener(`message`,({data:e})=>N({...gp(`mine`),open:e.open},{step:!0}))
}
export{eg as A,$ as B,t0 as C,mg as D,c1 as E,pm as F,X as G,_c as H,lm as I,il as K,om as L,sh as M,ah as N,hg as O,ch as P,hp as R,h1 as S,u1 as T,gc as U,Q as V,nl as W,r0 as _,sb as a,l0 as b,ub as c,g2 as d,r4 as f,av as g,lv as h,ib as i,oh as j,gg as k,eb as l,cv as m,dx as n,cb as o,dv as p,Y as q,ab as r,db as s,hx as t,lb as u,i0 as v,e0 as w,_1 as x,a0 as y,gp as z};