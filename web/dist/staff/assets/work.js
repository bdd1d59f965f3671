const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./collaboration-InviteDialog.js`,`./shared.js`,`./shared.css`,`./assist-assist.js`,`./channels.js`,`./talk.js`,`./talk.css`,`./channels.css`,`./assist.css`,`./commands-KeyList.js`,`./palette.css`,`./commands-Palette.js`,`./contacts.js`,`./labels.js`,`./contacts.css`,`./parking-ParkDialog.js`,`./list-AwayDialog.js`,`./inbox-BulkActions.js`,`./inbox.css`,`./followUps-Reply.js`,`./Reply.css`,`./corrections-AfterClose.js`,`./corrections.css`,`./corrections-MergeDialog.js`,`./routing-Routing.js`,`./Routing.js`,`./Routing.css`,`./search-search.js`,`./search.css`,`./inbox-Directory.js`,`./side-Earlier.js`,`./review-Review.js`,`./Review.css`]))=>i.map(i=>d[i])
;import{$ as e,$r as t,At as n,Bn as r,C as i,Cn as a,D as o,Dn as s,Dr as c,Dt as l,E as u,En as d,Er as f,Et as p,F as m,Fn as h,Ft as g,G as _,Gn as v,Gr as y,H as b,Hn as x,Hr as S,Ht as C,I as w,In as ee,Ir as te,J as ne,Jn as re,Jr as T,Jt as ie,K as E,Kr as ae,Ln as D,Lr as O,M as oe,Mn as se,Mr as ce,Mt as le,N as k,Nn as A,Nt as ue,O as de,On as fe,Ot as pe,P as me,Pn as he,R as ge,Rn as _e,Rr as et,Rt as tt,S as j,Sn as nt,T as rt,Tn as it,Tr as at,Tt as M,U as ot,Un as st,Ur as N,V as ct,Vn as P,Vt as lt,W as ut,Wn as dt,Wr as ft,Wt as pt,X as mt,Xn as F,Xr as I,Y as ht,Yn as gt,Yr as L,_ as _t,_n as en,an as tn,at as R,b as nn,bn as rn,ct as an,dn as on,dt as sn,ei as cn,en as ln,et as un,fn as dn,ft as fn,g as pn,gr as mn,h as hn,ii as z,in as gn,ir as B,it as _n,jn as er,jr as tr,jt as nr,k as V,kn as rr,kt as ir,ln as ar,lr as or,lt as H,mn as sr,mr as cr,mt as lr,nn as ur,nr as dr,nt as fr,or as pr,ot as mr,p as hr,pn as gr,pr as _r,pt as ei,qn as ti,qr as U,qt as ni,ri as W,rn as ri,rt as ii,tn as ai,tr as G,tt as oi,un as si,ur as ci,ut as li,v as ui,vn as di,vr as fi,vt as pi,w as mi,wn as hi,wt as gi,x as _i,xn as ea,y as ta,yn as na,yr as ra,z as ia,zn as aa,zr as K,zt as q}from"./shared.js";import{A as oa,C as sa,F as ca,I as la,L as ua,R as da,U as fa,V as pa,W as ma,_ as ha,c as ga,d as _a,f as eo,g as to,h as no,i as ro,j as io,k as ao,n as oo,o as so,p as co,s as lo,t as uo,u as fo,w as po,x as mo}from"./channels.js";import{d as ho,f as go,i as _o,n as es,r as ts}from"./contacts.js";import{A as ns,C as rs,D as is,M as as,N as os,S as ss,T as cs,_ as ls,b as us,c as ds,g as fs,i as ps,j as ms,n as hs,o as gs,r as _s,s as ec,t as tc,v as nc,x as rc,y as ic}from"./talk.js";var J=et({"title.calm":`Holdfast Inbox`,"title.offer":`{name} is waiting`,"title.unread":`({count}) Holdfast Inbox`,"notify.reply":`New message: {name}`,"notify.offer":`{name} is waiting for you`,"own.ready":`Available`,"own.notReady":`Unavailable`,"own.unsure":`{state} (not confirmed)`,"own.go":`Set to Available`,"own.rest":`Set to Unavailable`,"own.toggle":`Toggle availability`,"own.menu":`Set status`,"away.go":`Away until…`,"away.title":`Absence`,"away.hint":`Your conversations stay yours. Until you return, the team sees at once those that need a reply.`,"away.day":`First day back`,"away.save":`Save`,"away.end":`I am back`,"own.signOut":`Sign out`,"reason.break":`Break`,"reason.lunch":`Lunch`,"reason.after":`After-call work`,"reason.training":`Training`,"sound.off":`Sound: off`,"sound.low":`Sound: low`,"sound.full":`Sound: on`,"offer.title":`Offers`,"offer.left":`seconds left`,"offer.waits":`Wait time {time}.`,"offer.before":`Previously offered to {names}.`,"offer.afterwards":`The chat has ended and needs follow-up.`,"offer.accept":`Accept`,"offer.decline":`Decline`,"offer.acceptWhom":`Accept {name}`,"offer.declineWhom":`Decline {name}`,"list.title":`Conversations`,"list.waiting":`Live: needs reply`,"list.answered":`Live: replied`,"list.filing":`Wrap-up`,"list.finished":`Completed`,"line.writes":`Typing…`,"line.taking":`Connecting…`,"line.draft":`Draft:`,"line.unread":{one:`unread message`,other:`unread messages`},"sheet.title":`Conversation with {name}`,"sheet.back":{one:`Back to list, {count} waiting`,other:`Back to list, {count} waiting`},"sheet.closes":`This chat is inactive and will close in {time} unless a message is sent.`,"sheet.leftMessage":`Left a message`,"sheet.awayEmail":`{name} is away and will get your reply by email, at {email}.`,"sheet.away":`{name} is away and will see your messages on return.`,"lost.since":`Offline since {time}.`,"lost.writeOn":`You can keep typing. Messages are sent when the connection is restored.`,"pending.anyway":`Send anyway`,"pending.again":`Retry`,"pending.back":`Cancel sending`,"write.to":`Message type`,"write.toCustomer":`Reply to {name}`,"write.toColleagues":`Internal note`,"write.unseen":`Not visible to {name}`,"write.whisper":`Add note`,"write.whisperHint":`Write an internal note`,"write.how":`{key}: internal note`,"write.back":`{key}: reply to customer`,"responses.open":`Responses`,"responses.title":`Responses`,"responses.seen":`Preview for {name}`,"responses.noFile":`Remove attachment`,"responses.take":`insert`,"responses.none":`No matching responses. Press Enter to send the text as typed.`,"choices.open":`Add quick replies`,"choices.lines":`Quick replies, one per line`,"choices.drop":`Remove quick replies`,"transfer.go":`Transfer`,"transfer.long":`Transfer to a queue or agent`,"transfer.to":`Queue or agent`,"transfer.kind":`Transfer to`,"transfer.queue":`Queue`,"transfer.colleague":`Agent`,"transfer.name":`Name`,"transfer.agentAway":`{name} cannot accept now. The customer will wait, or get another agent.`,"transfer.queueAway":`Nobody in this queue can accept now. The customer will wait.`,"transfer.note":`Transfer note`,"transfer.unknown":`No queue or agent is named {name}. Choose one of: {names}.`,"more.title":`More`,"more.close":`End chat and start wrap-up`,"more.leave":`Return to queue`,"more.leaveCoaching":`Leave conversation`,"done.taking":`Connecting to {name}…`,"done.file":`The chat has ended. Choose an outcome and complete it.`,"done.done":`Completed.`,"done.as":`Completed: {result}.`,"done.next":`Next: {name}`,"done.close":`Dismiss`,"person.title":`Customer`,"person.long":`Show customer details and history`,"person.close":`Close`,"person.proved":`Verified: {identity}`,"person.said":`Unverified`,"earlier.title":`Previous conversations`,"earlier.all":`Show all {count}`,"past.title":`Previous conversation: {service}, {day}`,"past.back":`Back to current conversation`,"past.loads":`Loading conversation…`,"notes.later":`Cancel`,"people.title":`Participants`,"people.you":`You`,"people.away":`Away`,"people.writes":`Typing`,"people.watches":`Monitoring`,"people.coaches":`Coaching`,"people.bot":`Bot`,"people.youAnswer":`Agent`,"people.answers":`Agent`,"finish.long":`Complete with an outcome`,"finish.result":`Outcome`,"finish.note":`Closing note`,"finish.go":`Complete`,"finish.unknown":`No outcome is named {name}. Choose one of: {names}.`,"embedded.notYours":`This conversation appears here when it is offered or assigned to you.`,"empty.title":`No open conversations`,"empty.nobody":`No customers waiting`,"empty.queued":{one:`{count} live chat in the queue`,other:`{count} live chats in the queue`},"empty.offer":`Select Accept or press {key}.`,"empty.some":`No conversation selected`,"empty.ready":`You are available. A sound plays when a live chat is offered to you.`,"empty.notReady":`You are unavailable, so no live chats are offered to you.`,"status.room":`of {capacity} live chats`,"status.line":{one:`{count} in queue, waiting {time}`,other:`{count} in queue, longest wait {time}`},"status.nobody":`0 in queue`,"status.unsent":{one:`{count} unsent message`,other:`{count} unsent messages`},"status.try":`Reconnect now`,"status.mute":`Click anywhere to enable sound`,"trouble.close":`Close`,"commands.title":`Commands`,"commands.find":`Search commands and conversations`,"commands.here":`Conversation with {name}`,"commands.self":`You`,"commands.others":`Conversations`,"commands.none":`No matches`,"commands.choose":`select`,"commands.do":`run`,"keys.title":`Keyboard shortcuts`,"keys.accept":`Accept offer`,"keys.decline":`Decline offer`,"keys.next":`Next conversation`,"keys.previous":`Previous conversation`,"keys.nth":`Go to conversation 1 to 9`,"keys.part":`Move between panels`,"keys.write":`Focus the message box`,"keys.change":`{command}, {key}: change shortcut`,"keys.press":`Press keys`,"keys.how":`To change a shortcut, select it and press the new keys. Escape restores the default.`,"keys.taken":`{key} is already in use.`,"keys.bare":`{key} is needed for typing. Combine it with Ctrl or Alt.`,"keys.close":`Close`,"reason.noAnswer":`No answer`,"own.noAnswer":`You are now unavailable because of missed offers.`,"status.load":`of {capacity} capacity in use`,"status.external":`External work: {names}`,"person.verified":`Verified`,"person.previous":`Last agent`,"commands.findContacts":`Search commands, conversations and contacts`,"commands.contacts":`Contacts`,"why.title":`Why me:`,"why.preferred":`You are this customer's preferred agent.`,"why.only":`You are the only eligible agent.`,"why.first":`Best match of {count} eligible agents, idle for {idle}.`,"why.skills":`Skills: {skills}.`,"why.expanded":`Routing was expanded to tier {tier}.`,"offer.consult":`{name} asks for a consult`,"offer.conference":`{name} invites you to a conference`,"offer.colleague":`A colleague`,"pull.takeWhom":`Take {name}`,"invite.go":`Invite`,"invite.long":`Invite a colleague`,"invite.find":`Search by name, skill or queue`,"invite.whom":`Colleague or queue`,"invite.load":`load {load} of {capacity}`,"invite.available":`{count} available`,"invite.signedOut":`Signed out`,"invite.mode":`Type`,"invite.consult":`Consult`,"invite.consultHint":`Hidden from {name}. The colleague writes only internal notes.`,"invite.conference":`Conference`,"invite.conferenceHint":`The colleague joins visibly and can write to {name}.`,"invite.note":`Note for the colleague`,"invite.notSignedIn":`This colleague is not signed in.`,"invite.atCapacity":`This colleague does not have enough free capacity.`,"people.consult":`Consulting`,"people.conference":`In conference`,"people.invited.consult":`Asked to consult`,"people.invited.conference":`Invited to conference`,"colleague.conference":`Add to conference`,"colleague.conferenceWhom":`Add {name} to the conference`,"colleague.transfer":`Transfer`,"colleague.transferWhom":`Transfer to {name}`,"colleague.remove":`Remove`,"colleague.removeWhom":`Remove {name}`,"colleague.cancelWhom":`Cancel the invitation to {name}`,"colleague.leave.consult":`Leave consult`,"colleague.leave.conference":`Leave conference`,"transfer.step":`Flow step`,"transfer.toOrStep":`Queue, agent or flow step`,"transfer.return":`Offer the conversation to me afterwards`,"park.go":`Snooze`,"park.long":`Snooze this conversation`,"park.hint":`Until the customer writes, or until:`,"park.until":`Snooze until {due}`,"park.options":`More options`,"park.due":`Until`,"park.workbin":`Keep for`,"park.onDue":`If the customer has not written by then`,"park.route":`Open it again`,"park.close":`Complete it`,"park.note":`Note for the next agent`,"park.send":`Send and snooze`,"done.parked":`Snoozed until {due}.`,"followUp.unanswered":`Not answered`,"followUp.undelivered":`Not delivered`,"followUp.text":`Your reply`,"followUp.send":`Send reply`,"followUp.dismiss":`Dismiss`,"followUp.close":`Close`,"followUp.gone":`A colleague has already replied to this conversation or dismissed it.`,"followUp.channel":`Your reply starts a new conversation on the customer's channel.`,"followUp.email":`The customer gets your reply by email and in the chat window.`,"followUp.template":`The reply window has closed. You can only send an approved template.`,"followUp.no_email_address":`There is no email address to write to. The customer sees your reply only if they return to the chat.`,"followUp.no_public_url":`This service sends no email without a public URL. The customer sees your reply only if they return to the chat.`,"followUp.no_mail_server":`Email is not set up. The customer sees your reply only if they return to the chat.`,"followUp.email_bounced":`The email address was rejected. The customer sees your reply only if they return to the chat.`,"followUp.email_failed":`The last email could not be sent. If your reply fails too, the conversation is listed again.`,"followUp.session_open":`A later conversation with this customer is open. Reply there.`,"followUp.unconfigured":`The customer cannot be reached: the channel no longer exists, or the unit has no service.`,"followUp.opted_out":`The customer cannot be reached: they have opted out of messages on this channel.`,"followUp.blocked":`The customer cannot be reached while they are blocked.`,"followUp.reply_window_closed":`The customer cannot be reached: the reply window has closed, and the channel has no template.`,"workbin.resume":`Resume`,"workbin.resumeWhom":`Resume {name}`,"thread.title":`Earlier in this thread`,"tags.title":`Conversation tags`,"tags.add":`Add tag`,"line.overdue":`Overdue`,"sheet.overdue":`The reply to {name} is overdue.`,"list.compose":`Start a conversation`,"list.rejected":`Not saved: {name}`,"done.why":`Why?`,"done.whyLong":`Routing details`,"done.coach":`Monitor or coach`,"finish.spam":`Mark as spam`,"finish.noReply":`No reply needed`,"finish.send":`Send and complete`,"assign.go":`Assign`,"assign.title":`Assign this conversation`,"assign.me":`Assign to me`,"assign.find":`Find a colleague or team`,"assign.queue":`Team, unassigned`,"mention.title":`Colleagues`,"mention.hint":`Write an internal note. Type @ to notify a colleague.`,"mention.notifies":`Notifies {names}`,"sheet.replying":{one:`{names} is replying…`,other:`{names} are replying…`},"sheet.replyDue":`Reply by {due}`},{de:()=>O(()=>import(`./desk-de.js`),[],import.meta.url)})
,ac={commands:`Ctrl K`,keys:`?`,accept:`Alt A`,decline:`Alt N`,ready:`Alt R`,next:`Alt ↓`,previous:`Alt ↑`,nth:`Alt 1…9`,whisper:`Alt W`,transfer:`Alt T`,person:`Alt P`,finish:`Ctrl E`,part:`F6`,write:`Esc`,invite:`Alt I`,tag:`Alt G`,park:`Alt L`,sendAndPark:`Ctrl Enter`,sendAndComplete:`Ctrl Shift Enter`}
,oc=[`keys`,`nth`,`part`,`write`,`sendAndPark`,`sendAndComplete`]
,sc=new _r(`localStorage`,`holdfast.desk.`)
,cc=L(sc.get(`keys`)??{})
,Y=e=>cc.value[e]??ac[e]
;function lc(e,t){let n=Object.keys(ac)
;if(t&&n.some(n=>n!==e&&Y(n)===t))return!1;let{[e]:r,...i}=cc.value
;return cc.value=t&&t!==ac[e]?{...i,[e]:t}:i,sc.set(`keys`,cc.value),!0}
var uc={ArrowDown:`↓`,ArrowUp:`↑`,Escape:`Esc`," ":`Space`}
;function dc({key:e,code:t,altKey:n,ctrlKey:r,metaKey:i,shiftKey:a}){if(n&&r)return null;let o=/^[a-z0-9]$/i.test(e)?e:t.match(/^(?:Key|Digit)(.)$/)?.[1]??e
,s=uc[e]??(n?o:e)
,c=[(r||i)&&`Ctrl`,n&&`Alt`,a&&s.length>1&&`Shift`].filter(Boolean)
;return[...c,s.length===1&&c.length?s.toLocaleUpperCase(`en`):s].join(` `)}
function fc(e){let t=dc(e)
;if(!t)return null;let n=t.match(/^Alt ([1-9])$/)?.[1]
;if(n)return{name:`nth`,nth:Number(n)};let r=Object.keys(ac).find(e=>Y(e)===t)
;return r?{name:r}:null}
function pc({tier:e,eligible:t,idle_s:n,levels:r}){if(e===0)return J(`why.preferred`);let i=v(r)
;return[t>1?J(`why.first`,{count:t,idle:an(n)}):J(`why.only`),i&&J(`why.skills`,{skills:i}),e>1&&J(`why.expanded`,{tier:e})].filter(Boolean).join(` `)}
function mc({mode:e,from:t,nick:n,session:r},i){if(e)return J(`offer.${e}`,{name:t?K(s(t)):J(`offer.colleague`)});let a=k(n,r)
;return J(i,{name:i===`title.offer`?a:K(a)})}
function hc({offer:e,rings:t,onAccept:n,onDecline:r}){let{nick:i,service:a,queue:o,since:c,afterwards:l,agents:u=[],deadline:f,heard:p,mode:m,reasons:h,channel:g}=e
,_=e.note||e.summary||e.first
,v=Date.parse(f)
,y=Math.max(0,Math.ceil((v-R.value)/1e3))
,b=k(i,e.session)
,x=[a&&dt(a),P(o)].filter((e,t,n)=>e&&n.indexOf(e)===t)
,S=u.map(s).join(`, `)
,C=d(`span`,{class:`left`,children:[y,d(`span`,{class:`unseen`,children:[` `,J(`offer.left`)]})]})
,w=d(`div`,{class:`tide`,style:{"--t":(v-R.value)/Math.max(1,v-p)}})
;return t?d(`li`,{class:`offer rings ${m||h?`explained`:``}`,"data-reservation":e.reservation,children:[d(`div`,{class:`row`,children:[d(`div`,{class:`grow`,children:[d(`b`,{dir:`auto`,children:b}),d(`p`,{class:`row small-text soft`,children:[g?d(fa,{channel:g}):d(hi,{size:`small`}),d(`span`,{class:`cut`,children:x.join(`, `)})]})]}),C]}),m&&d(`b`,{children:mc(e,`title.offer`)}),_&&d(`p`,{class:`first`,dir:`auto`,title:_,children:_}),l&&d(`p`,{class:`small-text`,children:J(`offer.afterwards`)}),!l&&!m&&(c||S)&&d(`p`,{class:`small-text soft`,children:[c&&J(`offer.waits`,{time:an(mr(c))}),` `,S&&J(`offer.before`,{names:K(S)})]}),h&&!m&&d(`p`,{class:`small-text soft why-me`,children:[d(`b`,{children:J(`why.title`)}),` `,pc(h)]}),d(`div`,{class:`row`,children:[d(M,{primary:!0,class:`grow`,onClick:n,children:[J(`offer.accept`),` `,d(`kbd`,{children:Y(`accept`)})]}),d(M,{onClick:r,children:J(`offer.decline`)})]}),w]}):d(`li`,{class:`offer brief`,"data-reservation":e.reservation,children:[d(`b`,{class:`cut grow`,dir:`auto`,title:[x.join(`, `),_].filter(Boolean).join(`
`),children:m?`${J(`invite.${m}`)}: ${b}`:b}),d(fa,{channel:g,bare:!0}),C,d(M,{small:!0,"aria-label":J(`offer.acceptWhom`,{name:b}),onClick:n,children:J(`offer.accept`)}),d(M,{bare:!0,small:!0,iconLabel:J(`offer.declineWhom`,{name:b}),icon:q,onClick:r}),w]})}
function gc(e,t,n){let r=e=>({consults:e,invitedAs:e.findLast(({agent:e})=>e===n)?.mode??null})
;switch(t.type){case`identified`:return{link:t};case`consult_requested`:return r([...e.consults,{consult:t.seq,mode:t.mode,target:t.target,agent:``}]);case`consult_offered`:case`consult_offer_ended`:return{};case`consult_accepted`:return r(e.consults.map(e=>e.consult===t.consult?{...e,agent:t.agent}:e));case`consult_ended`:return r(e.consults.filter(({consult:e})=>e!==t.consult));case`parked`:return{parked:t,overdue:null};case`unparked`:return{parked:null};case`inbox_changed`:return t.why===`routed`?{inbox:null}:{inbox:t,...t.state===`open`&&{parked:null},...!t.waiting_since&&{overdue:null}};case`seen`:return t.agent===n&&t.through>=e.mention?{mention:0}:{};case`completing`:return{completing:t};case`completion_canceled`:return{completing:null};case`linked`:return t.relation===`merged_into`?{mergedInto:t.linked_session}:{};case`tags_changed`:return t.of===`contact`?{}:{tags:[...new Set([...e.tags,...t.added])].filter(e=>!t.removed.includes(e))};case`follow_up_resolved`:return{};case`reply_deadline_missed`:return{overdue:t.kind}}}
var _c={link:null,consults:[],invitedAs:null,parked:null,inbox:null,completing:null,mergedInto:``,mention:0,wasMentioned:!1,tags:[],overdue:null,phase:`taking`,isClosed:!1,service:``,channel:``,queue:``,unit:``,thread:``,assigned:``,customer:0,nick:``,contact:{},data:{},email:null,identity:``,me:0,audience:`all`,here:new Map,since:null,last:null,read:0,disposition:``,closesAt:null,doneAt:``}
,X=({phase:e,audience:t,invitedAs:n})=>e===`open`&&t===`all`&&!n
,el=({inbox:e,isClosed:t})=>e?.why===`with_bot`&&!t
,tl=e=>e.overdue!==null&&X(e)
,nl=({phase:e})=>e!==`done`&&e!==`reading`
;function rl(e,t){return e.inbox?{...e,phase:e.isClosed||e.completing?`done`:`open`,audience:`all`,invitedAs:null}:t&&(e.phase===`taking`||e.phase===`done`)?{...e,phase:`reading`}:e}
function il(e,t){if(e.invitedAs===`consult`)return e;let n=e.inbox?e.inbox.waiting_since??null:t
;return{...e,since:e.isClosed||e.parked||!nl(e)?null:n}}
function al(e,t,n){switch(t.type){case`created`:{let{service:e,channel:n=``,contact:r={},data:i={},identity:a=``,unit:o=``,thread:s=``}=t
;return{..._c,service:e,channel:n,unit:o,thread:s,contact:r,data:i,identity:a}}case`joined`:return dl(e,t.party,n);case`left`:return fl(e,t,n);case`away`:case`back`:return{...e,here:gl(e.here,t.party,{away:t.type===`away`})};case`message`:return pl(e,t);case`notice`:return hl(e,t);case`attachment_pending`:return pl(e,{...t,type:`message`,text:t.name??``});case`message_edited`:return sl(e,t.of,t.text,t.seq);case`message_deleted`:return sl(e,t.of,``);case`message_redacted`:return t.field?e:cl(e,t);case`reaction`:return t.emoji?{...e,last:{seq:t.seq,text:t.emoji,at:t.at,by:t.by??0}}:e;case`data`:return{...e,data:_l(e.data,t.set,t.removed)};case`delivery_target_added`:return t.kind===`email`?{...e,email:{target:t.target,address:t.address??``}}:e;case`delivery_target_removed`:return t.target===e.email?.target?{...e,email:null}:e;case`note`:return t.mentions?.includes(n)?{...e,mention:t.seq,wasMentioned:!0}:e;case`transferred`:return e.inbox&&`step`in t.to?ol({...e,inbox:null,parked:null},t.at):e;case`idle_alert`:return{...e,closesAt:t.closes_at};case`queued`:return{...e,queue:t.queue};case`assigned`:return ll(e,t,n);case`disposition`:return{...e,disposition:t.code};case`closed`:{let t=e.phase===`open`?`wrap-up`:e.phase
;return{...e,isClosed:!0,phase:t,since:null,closesAt:null,parked:null,overdue:null,completing:null}}case`concluded`:{let r=t.agent===e.assigned?{...e,assigned:``}:e
;return t.agent===n?ol(r,t.at):r}case`stopped`:return ol(e,t.at);case`identified`:case`consult_requested`:case`consult_offered`:case`consult_offer_ended`:case`consult_accepted`:case`consult_ended`:case`parked`:case`unparked`:case`inbox_changed`:case`seen`:case`completing`:case`completion_canceled`:case`linked`:case`tags_changed`:case`follow_up_resolved`:case`reply_deadline_missed`:return ul(e,t,n);default:return t.type,e}}
var ol=(e,t)=>e.phase===`done`?e:{...e,phase:`done`,since:null,closesAt:null,doneAt:t}
,sl=(e,t,n,r)=>e.last&&e.last.seq===t?{...e,last:{...e.last,text:n,...r&&{edit:r}}}:e
;function cl(e,{of:t,ranges:n}){let{last:r}=e
,i=r&&(r.edit??r.seq)===t
;return{...e,last:i?{...r,text:mn(r.text,n)}:r}}
function ll(e,t,n){let r={...e,assigned:t.agent}
;return t.agent===n?{...r,phase:e.isClosed?`wrap-up`:`open`}:r}
function ul(e,t,n){let r={...e,...gc(e,t,n)}
;return t.type===`parked`?{...r,closesAt:null}:!e.invitedAs&&r.invitedAs===`consult`?{...r,since:t.at}:e.invitedAs&&!r.invitedAs&&e.assigned!==n?ol(r,t.at):r}
function dl(e,t,n){let r=new Map(e.here).set(t.party,t)
;return t.role===`customer`?{...e,here:r,customer:t.party,nick:t.nick??``}:t.agent===n?{...e,here:r,phase:`open`,me:t.party,audience:t.audience??`all`}:{...e,here:r}}
function fl(e,{party:t,reason:n,at:r},i){let a=new Map(e.here)
;a.delete(t);
let o={...e,here:a}
;return e.audience!==`all`&&(e.invitedAs===`conference`||e.assigned===i)?o:t===e.me&&n!==`closed`&&e.phase===`open`?ol(o,r):o}
function pl(e,t){let n=ml(e,t)
;if(e.invitedAs!==`consult`||t.audience!==`staff`)return n;let{seq:r,by:i=0,text:a,at:o}=t
;return{...n,last:{seq:r,text:a,at:o,by:i},since:i===e.me?null:e.since??o}}
function ml(e,{seq:t,by:n=0,text:r,at:i,audience:a,external:o,new_text:s}){if(a!==void 0&&a!==`all`)return e;let c=e.here.get(n)
,l={...e,closesAt:null,last:{seq:t,text:r,at:i,by:n,...s&&{new_text:s}}}
;return n===e.customer&&n?l:o||c?.role===`agent`||c?.role===`supervisor`?{...l,overdue:null}:e}
function hl(e,t){let{by:n=0}=t
;if(t.kind===`read`)return n===e.me&&n?{...e,read:Math.max(e.read,t.read)}:e;if(t.kind===`file`&&t.attachment)return e.last?.text?e:sl(e,t.attachment,t.name);if(t.kind===`file`)return pl(e,{...t,type:`message`,text:t.name});if(t.kind!==`nick`)return ss(t)?{...e,closesAt:null}:e;let{nick:r}=t
,i=gl(e.here,n,{nick:r})
;return{...e,here:i,nick:n===e.customer?r:e.nick}}
function gl(e,t,n){let r=e.get(t)
;return r?new Map(e).set(t,{...r,...n}):e}
function _l(e,t={},n=[]){let r={...e,...t}
;for(let e
 of n)delete r[e];
return r}
var eu=L(document.hasFocus())
,tu=()=>{eu.value=document.hasFocus()
}
;for(let e
 of[`focus`,`blur`])window.addEventListener(e,tu);
document.addEventListener(`visibilitychange`,tu);
var nu=null
;addEventListener(`focusin`,({target:e})=>{e.closest?.(`dialog`)||(nu=e)
});
var ru=3
,iu=120
,au=[[659,0],[880,.16]]
,ou=L(!1)
,Z=null
;function su(){if(!(Z??=typeof AudioContext>`u`?null:new AudioContext)||Z.state===`running`)return;let{state:e}=Z
;Z.resume().then(()=>{ou.value=!1
}),ou.value=e===`suspended`&&!navigator.userActivation?.hasBeenActive
}
function cu(e,t,n){if(!Z)return null;let r=Z.createOscillator()
,i=Z.createGain()
;return r.frequency.value=t,i.gain.setValueAtTime(0,e),i.gain.linearRampToValueAtTime(n,e+.02),i.gain.exponentialRampToValueAtTime(.001,e+.5),r.connect(i).connect(Z.destination),r.start(e),r.stop(e+.5),r}
function lu(e,t){su();
let n=Z?.currentTime??0
,r=[]
;for(let i=0
;i<Math.min(Math.max(e,1),iu);i+=ru)for(let[e,a]
of au)r.push(cu(n+i+a,e,t));
return()=>{for(let e
 of r)e?.stop()
}}
function uu(e){su(),cu(Z?.currentTime??0,587,e/2)
}
function du(e,t,n){if(typeof Notification>`u`||Notification.permission!==`granted`)return null;try{let r=new Notification(e,t)
;return r.onclick=()=>{window.focus(),n?.()
},r}catch{return null}}
function fu(e){return[...e.held.value.filter(({unread:t,session:n})=>t.value>0&&e.isActive(n)).map(({session:t,name:n,unread:r})=>({session:t,name:n,count:r.value,open:()=>e.choose(t)})),...e.lists.unread.value.map(t=>({session:t.session,name:k(t.nick,t.session),count:1,open:()=>e.choose(t.session)}))]}
function pu(e,t){let n=new Map
,r=r=>{for(let[e,{note:t}]
of n)r.some(t=>t.session===e)||(t?.close(),n.delete(e));
let i=e.isSettled&&t.isFirst&&!t.isLookedAt
;for(let{session:e,name:t,count:a,open:o}
of r){let r=n.get(e)
,s=i&&a>(r?.count??0)?du(J(`notify.reply`,{name:K(t)}),{tag:e},o):r?.note
;n.set(e,{count:a,note:s})
}}
,i=T(()=>{let t=fu(e)
;y(()=>r(t))
})
;return()=>{i(),r([])
}}
var mu=(e,t,n=``)=>`data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${it}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${n}</svg>`)}`
,hu={calm:mu(`#0b5f74`,`#fff`),unread:mu(`#0b5f74`,`#fff`,`<circle cx="19" cy="5" r="5" fill="#f3b766"/>`),rings:mu(`#d23a2b`,`#fff`)}
;function gu(e,t){document.title!==t&&(document.title=t);
let n=document.querySelector(`link[rel="icon"]`)
;n&&n.href!==hu[e]&&(n.href=hu[e])
}
var _u=class{constructor(e){this.isFirst=!navigator.locks,this.id=fi(),this.looked=new Set,this.ended=new AbortController;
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
,ed=1e4
,td=new _r(`localStorage`,`holdfast.desk.`)
,nd={off:0,low:.06,full:.25}
,rd=L(td.get(`loudness`)??`full`)
;function id(){typeof Notification<`u`&&Notification.permission==="default"&&Notification.requestPermission()
}
function ad(e){let t=new _u(e.agent)
,n=new Map
,r=new AbortController
;for(let e
 of[`pointerdown`,`keydown`])window.addEventListener(e,su,{signal:r.signal});
let i=n=>{let r=(Date.parse(n.deadline)-e.time())/1e3
,i=t.isFirst?lu(r,nd[rd.peek()]):()=>{}
,a=t.isFirst&&!t.isLookedAt?du(mc(n,`notify.offer`),{body:n.service??n.queue,tag:n.reservation}):null
;return()=>{i(),a?.close()
}}
,a=T(()=>{let t=e.offers.value
;for(let e
 of t)n.has(e.reservation)||n.set(e.reservation,i(e));
for(let[e,r]
of n)t.some(t=>t.reservation===e)||(r(),n.delete(e))
})
,o=U(()=>e.held.value.filter(t=>!eu.value||t!==e.current.value).reduce((e,t)=>e+t.unread.value,e.lists.unread.value.length))
,s=o.peek()
,c=0
,l=T(()=>{let n=o.value
;n>s&&e.isSettled&&t.isFirst&&Date.now()-c>ed&&(c=Date.now(),uu(nd[rd.peek()])),s=n
})
,u=pu(e,t)
,d=U(()=>e.held.value.filter(({facts:e})=>tl(e.value)).length)
,f=d.peek()
,p=T(()=>{d.value>f&&e.isSettled&&t.isFirst&&uu(nd[rd.peek()]),f=d.value
})
,m=T(()=>{let[t]=e.offers.value
;if(t)return gu(`rings`,mc(t,`title.offer`));let n=o.value
;gu(n?`unread`:`calm`,n?J(`title.unread`,{count:n}):J(`title.calm`))
})
;return()=>{for(let e
 of[a,l,u,p,m,...n.values()])e();
r.abort(),t.stop()
}}
var Q=et({views:`Views`,"view.mine":`Mine`,"view.follow_up":`Follow-up`,"view.all":`All`,"empty.mine":`Nothing is assigned to you. New work is under Team.`,"empty.follow_up":`No conversations need a follow-up.`,partial:`This list may be incomplete at the moment.`,"status.waiting":`Waiting`,"status.active":`Active`,"status.wrap_up":`Wrap-up`,"status.unassigned":`Unassigned`,"status.parked":`Snoozed`,"status.follow_up":`Needs follow-up`,"status.closed":`Completed`,select:`Select {name}`,"select.all":`Select all`,selected:`{count} selected`,actions:`Actions for the selection`,take:`Take`,assign:`Assign`,tag:`Tag`,close:`Complete`,"assign.title":{one:`Assign {count} conversation`,other:`Assign {count} conversations`},"assign.hint":`Snoozed conversations move to this agent and stay snoozed.`,"assign.how":`Handover`,"assign.offer":`Offer now, then to colleagues`,"assign.keep":{one:`Keep for them for {count} hour`,other:`Keep for them for {count} hours`},"assign.kept":`They return to the queue after that time, or when the customer writes. Reply deadlines stop. Live chats cannot wait, and are offered now.`,"tag.title":{one:`Tag {count} conversation`,other:`Tag {count} conversations`},"tag.name":`Tag`,"close.title":{one:`Complete {count} conversation`,other:`Complete {count} conversations`},"close.hint":`Open chats end for the customer too, and unanswered ones move to Needs follow-up. Selected follow-ups are dismissed. That cannot be undone, except in the team inbox.`,"close.none":`None`,results:`Results`,"results.running":`Working on {number} of {total}…`,"results.done":`{done} of {total} succeeded`,"results.hide":`Hide results`,"done.taken":`Taken`,"done.transferred":`Transferred to {name}`,"done.offered":`Queued for {name}, or else the next available agent`,"done.moved":`Kept for {name}`,"done.tagged":`Tagged {name}`,"done.closed":`Completed`,"done.dismissed":`Follow-up dismissed`,"done.left":`Still open, because a colleague is in it`,"failed.notYours":`Take this conversation first.`,"failed.taken":`{name} has taken this conversation in the meantime.`,"failed.woken":`This conversation is no longer snoozed.`,"failed.ended":`This conversation has already ended.`,"failed.target":`This queue or agent cannot serve the conversation.`,unreadable:`Take this conversation to read it.`,withBot:`With the bot`,"withBot.hint":`Your reply takes over.`,takeOver:`Take over`,reopen:`Reopen`,loading:`Loading…`,pages:`List pages`,page:`Page {number}`,"page.empty":`This page has no entries.`,previous:`Previous`,next:`Next`,"contacts.search":`Search`,"contacts.example":`Name, email, phone or customer number`,"contacts.count":{one:`{count} contact`,other:`{count} contacts`},"contacts.paged":`This list is unsorted, because there are too many contacts. Search to find a person.`,"contacts.first":`The first {count} matches. Type more to narrow them.`,"contacts.none":`No contacts match.`,"contacts.empty":`No contacts yet. Customers appear here when they identify themselves, or when an admin imports them.`,"contacts.type":`Type the start of a name, or an email address, phone number or customer number.`,"view.team":`Team`,"view.open":`Open`,"view.snoozed":`Snoozed`,"view.go":`Go to {name}`,"empty.team":`Nobody is waiting for the team.`,"empty.open":`No conversations are open.`,"empty.snoozed":`No conversations are snoozed.`,"empty.filtered":`Nothing in this list matches.`,omitted:`Live chats not shown: {count}.`,"group.queued":`In the queue`,"group.live":`Live chats`,"group.mentions":`Mentions`,"group.waiting":`Needs reply`,"group.bot":`With the bot`,"group.answered":`Replied`,"group.snoozed":`Snoozed`,"group.follow_up":`Needs follow-up`,"status.open":`Open`,"status.late":`Waiting over {time}`,"status.overdue":`Overdue`,mentioned:`Mentioned`,unread:`Unread`,more:`Show more`,search:`Search this list`,"search.all":`Search all conversations`,filter:`Filter`,"filter.state":`Status`,"filter.queue":`Queue`,"filter.service":`Service`,"filter.channel":`Channel`,"filter.agent":`Agent`,"filter.unit":`Unit`,"filter.web":`Web chat`,"filter.any":`Any`,"filter.remove":`Remove filter: {label}`,"select.none":`Clear selection`,spam:`Spam`,"done.assigned":`Assigned to {name}`,undo:`Undo`,"done.undone":`Open again`,"done.merged":`Merged into another conversation`,"merge.open":`Open that conversation`,"reopen.silently":`Reopen without a message`,"note.add":`Add a note`,"note.text":`Internal note`,merge:`Merge`,"merge.title":`Merge into another email`,"merge.hint":`This conversation closes. Its messages and later replies appear in the one that you choose. A merge cannot be undone.`,"merge.none":`This customer has no other open email on this channel.`,"merge.confirm":`{source} and {target} are the same person. Replies go only to {target}.`,"merge.unverified":`{address} (not verified)`,"done.spam":`Marked as spam`,conversation:`Conversation`,gone:`This conversation does not exist, or you do not have access to it.`,erased:`This conversation was erased. Its messages and files no longer exist.`},{de:()=>O(()=>import(`./inbox-de.js`),[],import.meta.url)})
;function od(e,{consult:t,mode:n,agent:r}){let i=e.facts.value.consults.some(e=>!e.agent&&`agent`in e.target&&e.target.agent===r)
,a=(e,t)=>({name:e,label:J(`colleague.${e}Whom`,{name:s(r)}),run:t})
;return[...n===`consult`&&!i?[a(`conference`,()=>e.request({op:`consult`,agent:r,mode:`conference`}))]:[],a(`transfer`,()=>e.request({op:`transfer`,agent:r})),a(`remove`,()=>e.request({op:`end_consult`,consult:t}))]}
function sd({one:e,consult:t}){let n=[`consult`,`transfer`,`end_consult`].some(t=>e.isPending(t))
;return d(`div`,{class:`colleague-actions`,role:`group`,"aria-label":s(t.agent),children:od(e,t).map(({name:e,label:t,run:r})=>d(M,{small:!0,title:t,disabled:n,onClick:r,children:J(`colleague.${e}`)},e))})}
function cd({one:e,consult:{consult:t,mode:n,target:r}}){let i=ds(r)
;return d(`li`,{children:[d(gi,{icon:tt}),d(`span`,{class:`grow cut`,children:i}),d(`span`,{class:`small-text soft`,children:J(`people.invited.${n}`)}),X(e.facts.value)&&d(M,{bare:!0,small:!0,"aria-label":J(`colleague.cancelWhom`,{name:i}),onClick:()=>e.request({op:`end_consult`,consult:t}),children:J(`notes.later`)})]})}
var ld=[`mine`,`team`,`open`,`snoozed`,`follow_up`,`all`]
,$=U(()=>[...ld,`contacts`].find(e=>e===i.value.view)??`mine`)
,ud=()=>matchMedia(`(max-width: 720px)`).matches
;function dd(e){let t=Object.keys(i.peek()).filter(e=>e!==`open`||ud())
;return{...Object.fromEntries(t.map(e=>[e,``])),view:e}}
var fd={waiting:`team`,parked:`snoozed`}
;function pd(){let[e,t=``,n]=location.hash.slice(1).split(`/`)
;e===`contacts`&&j(dd(e)),e===`inbox`&&j({...dd(fd[t]??t),...n&&{open:n}})
}
pd(),addEventListener(`hashchange`,pd);
var md={mine:tn,team:na,open:le,snoozed:tt,follow_up:ar,all:on}
,hd=({queue:e})=>G.value||!!A.value?.queues.some(t=>t.pull&&t.queue===e)
,gd=e=>e.board.value?.waiting.filter(t=>hd(t)&&!e.isActive(t.session))??[]
;function _d(e){let{queues:t=[],unattended:n=0,follow_ups:r=0}=e.board.value??{}
,{waiting:i,answered:a,filing:o}=e.order.value
,s=e.lists.assigned.value.filter(({status:e,unread:t,mentioned:n})=>e!==`parked`||t||n)
;return{mine:i.length+a.length+o.length+s.length,team:t.filter(hd).reduce((e,t)=>e+t.waiting,n),follow_up:r}}
function ef({desk:e}){let t=_d(e)
,n=e.lists.unread.value.length>0||e.order.value.waiting.length>0
,r=G.value||!!e.board.value?.unattended||ee()
;return d(`nav`,{class:`inbox-views`,"aria-label":Q(`views`),children:ld.filter(e=>e!==`open`||r).map(e=>{let r=md[e]
;return d(`a`,{...mi(dd(e)),"aria-current":e===$.value?`true`:void 0,children:[d(r,{}),d(`span`,{class:`cut`,children:Q(`view.${e}`)}),!!t[e]&&d(`span`,{class:e===`mine`&&n?`count`:`number`,children:t[e]})]},e)})})}
function tf(e,t=``){let n=(e?.agents??[]).filter(({agent:e,disabled:n})=>e!==t&&!n)
,r=(e?.queues??[]).map(({queue:e})=>cf(e,n))
;return n.sort((e,t)=>Number(rf(e))-Number(rf(t))),[...r.map(e=>({...e,status:`${e.hint} · ${e.status}`})),...n.map(of)]}
var nf=({state:e,load:t,capacity:n})=>e===`ready`?t<n:e!==`not_ready`&&e!==`signed_out`
,rf=({state:e})=>e===`signed_out`
;function af(e,{unit:t,here:n},r){let i=[...n.values()].filter(({audience:e})=>e===`all`).map(({agent:e})=>e)
,a=(e?.agents??[]).filter(({agent:e,units:n,disabled:a})=>!a&&n.includes(t)&&![r,...i].includes(e))
,o=(e?.queues??[]).filter(e=>e.unit===t)
;return[...a.filter(e=>!rf(e)).map(of),...o.map(({queue:e})=>cf(e,a)),...a.filter(rf).map(of)]}
function of(e){let{agent:t,nick:n,skills:r,queues:i}=e
;return{value:`agent ${t}`,label:ui(e),hint:[v(r),i.map(P).join(`, `)].filter(Boolean).join(` · `),target:{agent:t},status:_t(e)||sf(e),disabled:rf(e),warning:nf(e)?``:J(`transfer.agentAway`,{name:K(n||t)})}}
function sf({state:e,load:t,capacity:n}){return e===`signed_out`?J(`invite.signedOut`):e!==`ready`&&e!==`not_ready`?``:`${J(e===`ready`?`own.ready`:`own.notReady`)} · ${J(`invite.load`,{load:t,capacity:n})}`}
function cf(e,t){let n=_e.value?fe.value?.[e]:void 0
,r=n??t.some(t=>t.queues.includes(e)&&nf(t))
,i=n??t.filter(({state:t,queues:n})=>t===`ready`&&n.includes(e)).length
;return{value:`queue ${e}`,label:P(e),hint:J(`transfer.queue`),target:{queue:e},status:J(`invite.available`,{count:i}),disabled:!1,warning:r?``:J(`transfer.queueAway`)}}
function lf(e){return e.code===`not_signed_in`?J(`invite.notSignedIn`):e.code===`at_capacity`?J(`invite.atCapacity`):lr(e)}
var uf=H(async()=>(await O(async()=>{let{InviteDialog:e}=await import(`./collaboration-InviteDialog.js`)
;return{InviteDialog:e}},__vite__mapDeps([0,1,2]),import.meta.url)).InviteDialog)
,df=H(async()=>(await O(async()=>{let{Articles:e}=await import(`./assist-assist.js`)
;return{Articles:e}},__vite__mapDeps([3,1,2,4,5,6,7,8]),import.meta.url)).Articles)
,ff=H(async()=>(await O(async()=>{let{AssistBar:e}=await import(`./assist-assist.js`)
;return{AssistBar:e}},__vite__mapDeps([3,1,2,4,5,6,7,8]),import.meta.url)).AssistBar)
,pf=H(async()=>(await O(async()=>{let{Summary:e}=await import(`./assist-assist.js`)
;return{Summary:e}},__vite__mapDeps([3,1,2,4,5,6,7,8]),import.meta.url)).Summary)
,mf=H(async()=>(await O(async()=>{let{Translation:e}=await import(`./assist-assist.js`)
;return{Translation:e}},__vite__mapDeps([3,1,2,4,5,6,7,8]),import.meta.url)).Translation)
,hf=H(async()=>(await O(async()=>{let{KeyList:e}=await import(`./commands-KeyList.js`)
;return{KeyList:e}},__vite__mapDeps([9,1,2,10]),import.meta.url)).KeyList)
,gf=H(async()=>(await O(async()=>{let{Palette:e}=await import(`./commands-Palette.js`)
;return{Palette:e}},__vite__mapDeps([11,1,2,12,5,6,13,4,7,14,10]),import.meta.url)).Palette)
,_f=H(async()=>(await O(async()=>{let{ParkDialog:e}=await import(`./parking-ParkDialog.js`)
;return{ParkDialog:e}},__vite__mapDeps([15,1,2]),import.meta.url)).ParkDialog)
,ep=H(async()=>(await O(async()=>{let{AwayDialog:e}=await import(`./list-AwayDialog.js`)
;return{AwayDialog:e}},__vite__mapDeps([16,1,2]),import.meta.url)).AwayDialog)
,tp=H(async()=>(await O(async()=>{let{BulkBar:e}=await import(`./inbox-BulkActions.js`)
;return{BulkBar:e}},__vite__mapDeps([17,1,2,18]),import.meta.url)).BulkBar)
,np=H(async()=>(await O(async()=>{let{Reply:e}=await import(`./followUps-Reply.js`)
;return{Reply:e}},__vite__mapDeps([19,1,2,4,5,6,7,20]),import.meta.url)).Reply)
,rp=H(async()=>(await O(async()=>{let{AfterClose:e}=await import(`./corrections-AfterClose.js`)
;return{AfterClose:e}},__vite__mapDeps([21,1,2,22]),import.meta.url)).AfterClose)
,ip=H(async()=>(await O(async()=>{let{MergeDialog:e}=await import(`./corrections-MergeDialog.js`)
;return{MergeDialog:e}},__vite__mapDeps([23,1,2,4,5,6,7,22]),import.meta.url)).MergeDialog)
,ap=H(async()=>(await O(async()=>{let{Routing:e}=await import(`./routing-Routing.js`)
;return{Routing:e}},__vite__mapDeps([24,25,1,2,26]),import.meta.url)).Routing)
,op=H(async()=>(await O(async()=>{let{Finder:e}=await import(`./search-search.js`)
;return{Finder:e}},__vite__mapDeps([27,1,2,4,5,6,7,12,13,14,28]),import.meta.url)).Finder)
,sp=H(async()=>(await O(async()=>{let{ItemSheet:e}=await import(`./search-search.js`)
;return{ItemSheet:e}},__vite__mapDeps([27,1,2,4,5,6,7,12,13,14,28]),import.meta.url)).ItemSheet)
,cp=H(async()=>(await O(async()=>{let{Matches:e}=await import(`./search-search.js`)
;return{Matches:e}},__vite__mapDeps([27,1,2,4,5,6,7,12,13,14,28]),import.meta.url)).Matches)
,lp=H(async()=>(await O(async()=>{let{RecordDetails:e}=await import(`./search-search.js`)
;return{RecordDetails:e}},__vite__mapDeps([27,1,2,4,5,6,7,12,13,14,28]),import.meta.url)).RecordDetails)
,up=H(async()=>(await O(async()=>{let{Directory:e}=await import(`./inbox-Directory.js`)
;return{Directory:e}},__vite__mapDeps([29,1,2,12,5,6,13,4,7,14,18]),import.meta.url)).Directory)
,dp=H(async()=>(await O(async()=>{let{Earlier:e}=await import(`./side-Earlier.js`)
;return{Earlier:e}},__vite__mapDeps([30,1,2]),import.meta.url)).Earlier)
,fp=5
;async function pp(e,t,n){let r=[]
,i=``
;for(let t=0
;t<fp&&(t===0||i);t+=1){let t=await F(`GET /v1/threads/{thread}`,{path:{thread:e},query:{through:n,cursor:i}})
;r.push(...t.records),i=t.cursor??``
}let a=r.findIndex(e=>e.session===t)
;return(a<0?r:r.slice(0,a)).reverse()}
function mp({one:e,thread:t}){let{data:n}=ei(()=>pp(t,e.session,e.through),e.session)
;return n.value?.length?d(`nav`,{class:`thread row`,"aria-label":J(`thread.title`),children:[d(`span`,{class:`small-text soft`,children:J(`thread.title`)}),n.value.map(t=>d(M,{bare:!0,small:!0,"aria-current":e.past.value?.session===t.session?`true`:void 0,onClick:()=>e.past.value=t,children:[tr(t.started),` `,ce(t.started)]},t.session))]}):null}
var hp={session:``,nick:``,status:`active`,at:``,service:``,queue:null,channel:null,agent:null,workbin:null,tags:[],overdue:!1,readable:!0,unread:!1,mentioned:!1,undelivered:!1}
,gp=({status:e})=>e===`active`||e===`wrap_up`
;function _p({mentioned:e,inbox:t,agent:n,unread:r},i){return!!(e||(t?t.unread&&(n??i)===i:r))}
var em=({status:e,at:t,inbox:n})=>e===`waiting`?t:n?.waiting_since??null
,tm=({at:e,inbox:t})=>t?.last_activity??e
;function nm({waiting:e,open:t}){let n=t.filter(({state:e,agent:t})=>e===`online`||t).map(e=>({...e,status:e.state===`online`?e.agent?`active`:`unassigned`:`wrap_up`}))
;return[...e.map(e=>({...e,status:`waiting`})),...n].map(e=>({...hp,...e,nick:e.nick??``,at:e.since,overdue:!!e.overdue}))}
function rm(e){let{session:t,service:n,queue:r,channel:i=null,tags:a=[],started:o}=e
,s=e.ended?e.state===`closed`?`closed`:`wrap_up`:e.parked?`parked`:`open`
,c=e.inbox?e.inbox.assignee:e.last_agent??e.agents.at(-1)??null
;return{...hp,session:t,service:n,queue:r,channel:i,tags:a,at:o,status:s,agent:c,nick:e.contact.name??``}}
var im=[`state`,`queue`,`service`,`channel`,`agent`,`unit`]
,am=e=>[...im,`text`].some(t=>e[t])
;function om(e,t){let{nick:n,subject:r,preview:i,queue:a,service:o,tags:c}=e
,l=e.agent??e.workbin?.match(/^agent:(.*)/)?.[1]
,u=t.state===`late`&&e.status===`waiting`&&hn(e.at).heat===`hot`
,d=t.state===`overdue`&&e.overdue
,f={state:u||d?t.state:e.status,queue:a,service:o,agent:l,channel:e.channel??`web`,unit:st(o)?.unit}
,p=[n,r,i?.text,a&&P(a),l&&s(l),...c.map(ti)]
,m=V(t.text??``).split(/\s+/)
;return im.every(e=>!t[e]||t[e]===f[e])&&m.every(e=>V(p.join(` `)).includes(e))}
var sm=[`queued`,`live`,`mentions`,`waiting`,`bot`,`answered`,`snoozed`,`follow_up`]
;function cm(e,t){return t&&e.mentioned?`mentions`:e.status===`open`?em(e)?`waiting`:e.inbox?.with_bot?`bot`:`answered`:e.status===`parked`?t&&e.unread?`waiting`:`snoozed`:e.status===`follow_up`?`follow_up`:e.status===`waiting`?`queued`:`live`}
function lm(e,t){let n=e=>Date.parse(em(e)??e.inbox?.last_activity??``)||0
,r=[...new Map(e.map(e=>[e.session,e])).values()].sort((e,t)=>n(e)-n(t))
;return sm.map(e=>[e,r.filter(n=>cm(n,t)===e)]).filter(([,e])=>e.length>0)}
var um=3e5
;function dm({desk:e,session:t,name:n,channel:r,class:i,badges:a,wait:o,time:s,children:c}){let l=e.chosen.value===t
;return d(`li`,{class:`listed`,children:[d(`a`,{class:`line ${i} ${l?`here`:``}`,"aria-current":l?`true`:void 0,"data-session":t,...mi({open:t},()=>e.choose(t)),children:[d(ma,{channel:r??void 0}),d(`span`,{class:`name`,children:[d(`b`,{class:`cut`,dir:`auto`,children:n}),a]}),o?d(fm,{...o}):d(`span`,{class:`time`,children:s}),c]}),d(`label`,{class:`select`,children:d(`input`,{type:`checkbox`,"aria-label":Q(`select`,{name:n}),checked:e.bulk.selected.value.includes(t),onChange:({currentTarget:n})=>e.bulk.select([t],n.checked)})})]})}
function fm({since:e,due:t,isOverdue:n}){let r=Date.parse(e)
,i=n?1:(R.value-r)/(t?Date.parse(t)-r:um)
,a=i>=1?`hot`:i>=2/3?`warm`:``
;return d(z,{children:[d(`span`,{class:`time wait ${a}`,children:an(mr(e))}),d(`span`,{class:`tide ${a}`,style:{"--t":i.toFixed(2)}})]})}
var pm=({agent:e,workbin:t})=>e?ta(e):t?re(t):``
;function mm({session:e,readable:t,status:n,preview:r}){let i=N(null)
,a=t&&!r&&(n!==`follow_up`||G.value||ee())
;return W(()=>{let t=a
;return uo(e,()=>t).then(e=>{t&&(i.value=e),t&&e?.isSample&&(ro.value=!0)
}),()=>{t=!1
}},[e,a,n===`unassigned`,no.value]),i.value}
function hm({desk:e,entry:t,found:n}){let{session:r,status:i,queue:a,channel:o,preview:s,overdue:l}=t
,u=mm(t)
,f=t.subject||u?.subject
,p=em(t)
,m=_p(t,e.agent)
,h=e.chosen.value!==r&&e.store.get(`session.${r}.draft.all`)
,g=[a?P(a):dt(t.service),...t.tags.map(ti)]
,_=n?.result||t.inbox?.with_bot&&Q(`withBot`)||(n||i===`wrap_up`)&&Q(`status.${i}`)
;return d(dm,{desk:e,session:r,name:k(me(t.nick)||me(u?.nick)||n?.alias,r),channel:o,class:`${m?`unread`:``} ${n?`hit`:``}`,wait:p?{since:p,due:t.inbox?.reply_by,isOverdue:l}:null,time:d(`time`,{dateTime:tm(t),children:n?.time??c(tm(t))}),badges:d(z,{children:[t.mentioned?d(`span`,{class:`count mention`,children:Q(`mentioned`)}):m&&d(`span`,{class:`dot on`,children:d(`span`,{class:`unseen`,children:Q(`unread`)})}),t.undelivered&&d(`span`,{class:`overdue`,children:J(`followUp.undelivered`)}),l&&d(`span`,{class:`overdue`,children:J(`line.overdue`)})]}),children:[f&&d(`span`,{class:`last subject cut`,dir:`auto`,children:f}),n?.snippets||t.readable&&d(`span`,{class:`last opening cut`,dir:`auto`,children:[h?d(`b`,{class:`draft`,children:[J(`line.draft`),` `]}):s?.from_customer===!1&&d(ar,{size:`small`}),h||(s??u)?.text]}),d(`span`,{class:`details`,children:[d(fa,{channel:o??void 0,bare:!0}),d(`span`,{class:`cut grow`,children:g.filter(Boolean).join(` · `)}),d(`span`,{class:`cut end`,children:[_,($.value!==`mine`||t.agent!==e.agent)&&pm(t)].filter(Boolean).join(` · `)})]})]})}
var gm=`finish`
,_m=`finish-menu`
;function eh({one:e}){return d(`span`,{class:`own complete`,children:[d(M,{small:!0,icon:g,"aria-label":J(`finish.go`),disabled:e.isPending(`conclude`),onClick:th,children:d(`span`,{class:`word`,children:J(`finish.go`)})}),d(m,{id:_m,label:J(`finish.long`),icon:C,form:!0,children:d(nh,{one:e})})]})}
var th=()=>document.querySelector(`#${gm}`)?.requestSubmit()
;function nh({one:e}){let{service:t,disposition:r,phase:i}=e.facts.value
,a=N(``)
,s=function(e){return(A.value?.services.find(t=>t.service===e)?.dispositions??[]).map(e=>({value:e,label:x(e)}))}(t)
,c=e.draft(`result`)
,l=e.draft(`finish`)
,u=e.isPending(`conclude`)
,f=t=>{let n=String(new FormData(t).get(`disposition`)??``).trim()
,r=o(s,n)
;if(t.closest(`[popover]`)?.togglePopover(!!n&&s.length>0&&!r),n&&s.length&&!r){let e=s.map(({label:e})=>K(e)).slice(0,8)
;a.value=J(`finish.unknown`,{name:K(n),names:e.join(`, `)});
return}let i=r?.value??n
,c=String(new FormData(t).get(`note`)??``).trim()
;e.complete({...i?{disposition:i}:{},...c?{note:c}:{}})
}
;return d(`form`,{id:gm,class:`conclude`,hidden:i===`done`,onSubmit:e=>{e.preventDefault(),i!==`done`&&f(e.currentTarget)
},children:[d(rt,{name:`disposition`,label:J(`finish.result`),choices:s,text:c.value,hint:r&&x(r),onText:e=>{c.value=e,a.value=``
},trouble:a.value}),d(p,{label:J(`finish.note`),name:`note`,lines:2,value:l.value,onInput:({currentTarget:e})=>l.value=e.value}),e.hasModel&&d(pf,{session:e.session,note:l,isAutomatic:i===`wrap-up`}),d(M,{type:`submit`,primary:!0,icon:g,disabled:u,children:[u?te(`talk.sending`):J(`finish.go`),` `,d(`kbd`,{children:Y(`finish`)})]}),st(t)?.inbox&&d(`div`,{class:`row`,children:[d(M,{bare:!0,small:!0,disabled:u,popovertarget:`finish-menu`,onClick:()=>e.complete({dismiss:!0}),children:J(`finish.noReply`)}),d(M,{bare:!0,small:!0,icon:n,disabled:u,popovertarget:`finish-menu`,onClick:()=>e.complete({spam:!0}),children:J(`finish.spam`)})]})]})}
function rh({desk:e,one:t}){let{phase:n,isClosed:r,audience:i,invitedAs:a,service:o,completing:s,inbox:c}=t.facts.value
;return n===`taking`?d(`p`,{class:`done`,children:J(`done.taking`,{name:K(t.name)})}):n===`wrap-up`&&i===`all`&&!a?d(`div`,{class:`done wrap-up`,children:[d(`p`,{children:J(`done.file`)}),d(nh,{one:t})]}):s?d(oh,{desk:e,one:t,text:Q(s.outcome===`spam`?`done.spam`:`done.closed`),children:d(M,{disabled:e.pulling.value.has(t.session),onClick:()=>void e.pull(t.session,c?.assignee),children:Q(`undo`)})},`completing`):r?d(z,{children:[h()&&d(rp,{desk:e,one:t}),d(ih,{desk:e,one:t})]}):o?d(ah,{desk:e,one:t}):null}
function ih({desk:e,one:t}){let n={session:t.session}
,{disposition:r,phase:i,mergedInto:a}=t.facts.value
,{error:o,run:s}=fn()
,c=N(null)
,l=S(()=>e.board.value?.follow_ups).value
,u=i===`reading`||$.value===`follow_up`
,{data:f,problem:p}=ei(async()=>u?F(`GET /v1/follow-ups/{session}`,{path:n}):null,`${u}`,l)
;if(f.value)return d(np,{desk:e,...n,title:J(`followUp.${f.value.entry.reason}`),reach:p.value?void 0:f.value.reach,problem:p.value?.details,onClose:()=>e.choose(null)});if(a)return d(oh,{desk:e,one:t,text:Q(`done.merged`),children:!e.only&&d(M,{onClick:()=>e.choose(a),children:Q(`merge.open`)})});if(c.value)return d(np,{desk:e,...n,reach:c.value,isReopening:!0,onClose:()=>c.value=null});let m=async()=>c.value=await F(`GET /v1/records/{session}/reach`,{path:n})
;return d(oh,{desk:e,one:t,text:r?J(`done.as`,{result:K(x(r))}):J(`done.done`),children:[!e.only&&d(M,{onClick:()=>void s(m),children:Q(`reopen`)}),d(pi,{text:o.value})]})}
function ah({desk:e,one:t}){let{session:n}=t
,{parked:r,assigned:i,queue:a,phase:o}=t.facts.value
,s=ei(()=>F(`GET /v1/inbox/{session}`,{path:{session:n}}),n,`${r?.seq} ${i} ${a}`).data.value
,l=s&&[Q(`status.${s.status}`),pm(s)].filter(Boolean).join(` · `)
,u=!!r||s?.status===`parked`
,f=G.value&&!e.only&&(o===`reading`||$.value!==`mine`)
,p=D()&&(u||f||s?.status===`waiting`&&hd(s))
,m=un(`inbox`,`watch`,e.isServing)
;return d(oh,{desk:e,one:t,text:r?J(`done.parked`,{due:c(r.due)}):l??``,children:[f&&d(z,{children:[d(M,{bare:!0,title:J(`done.whyLong`),onClick:()=>t.dialog.value=`routing`,children:J(`done.why`)}),d(`a`,{class:`button`,...m,href:`${m.href}?monitor=${n}`,children:J(`done.coach`)})]}),p&&d(M,{primary:o===`reading`,disabled:e.pulling.value.has(n),onClick:()=>void e.pull(n,i),children:u?J(`workbin.resume`):Q(i?`takeOver`:`take`)})]})}
function oh({desk:e,one:n,text:r,children:i}){let a=t(null)
,o=n.facts.value.phase===`done`
;return W(()=>{o&&document.activeElement===document.body&&a.current?.querySelector(`button`)?.focus()
},[]),d(`div`,{ref:a,class:`done row`,children:[d(`span`,{class:`grow`,children:r}),o&&d(sh,{desk:e,one:n,primary:!0}),o&&d(M,{onClick:()=>e.close(n.session),children:J(`done.close`)}),i]})}
function sh({desk:e,one:t,primary:n=!1}){let r=e.conversations.value.get(e.order.value.waiting[0]??``)
,i=e.lists.listed.value.filter(({session:e,status:n})=>e!==t.session&&n===`open`)
,a=i.find(({session:t})=>t===e.lists.near(1))??i[0]
,o=r??(a&&{session:a.session,name:k(a.nick,a.session)})
;return!o||e.only?null:d(M,{primary:n,small:!n,class:`next`,onClick:()=>e.choose(o.session),children:d(`span`,{class:`cut`,children:J(`done.next`,{name:K(o.name)})})})}
var ch=(e,t)=>{switch(e.type){case`queued`:case`offered`:case`away`:case`back`:case`stopped`:return null;case`identified`:return t.events.peek().find(({type:e})=>e===`identified`)?.seq===e.seq?null:ec(e,t);case`joined`:return e.party.role===`customer`?null:ec(e,t);case`concluded`:return e.agent===dr.value?.agent?null:ec(e,t);case`disposition`:return ec({...e,code:x(e.code)},t);default:return ec(e,t)}}
,lh=36e5
,uh=8
,dh=720*lh
;function fh(e){let t=new Date(e+2*lh-1).setMinutes(0,0,0)
,n=t=>{let n=new Date(e)
;return n.setDate(n.getDate()+t),n.setHours(uh,0,0,0)}
,r=(8-new Date(e).getDay())%7
;return[t,n(1),n(r>1?r:r+7)]}
var ph=e=>new Date(e-new Date(e).getTimezoneOffset()*6e4).toISOString().slice(0,16)
;function mh({one:e}){return d(m,{label:J(`park.go`),icon:tt,worded:!0,children:[d(`p`,{class:`small-text soft`,children:J(`park.hint`)}),fh(R.value).map((t,n)=>d(M,{bare:!0,disabled:e.isPending(`park`),"aria-label":J(`park.until`,{due:c(t,R.value)}),onClick:()=>e.park({due:new Date(t).toISOString()}),children:c(t,R.value)},n)),d(M,{bare:!0,icon:ue,onClick:()=>e.dialog.value=`park`,children:J(`park.options`)})]})}
var hh=e=>A.value?.agents.filter(({units:t,disabled:n})=>t.includes(e)&&!n)??[]
;function gh({agent:e,nick:t},n){let r=n.some(n=>n.agent!==e&&[n.agent,n.nick].map(V).includes(V(t)))
;return t&&!r?t:e}
var _h=e=>e.split(/(?:^|[\s(,;])@(?=\S)/).slice(1)
;function eg(e,t){let n=_h(e).map(V).flatMap(e=>{let n=t=>t!==``&&e.startsWith(V(t))&&!/^[-_.@]?[\p{L}\p{N}]/u.test(e.slice(V(t).length))
;return t.filter(({agent:e,nick:t})=>n(e)||n(t)).flatMap(e=>[e.agent,gh(e,t)].filter(n).map(({length:t})=>({agent:e.agent,length:t}))).sort((e,t)=>t.length-e.length)[0]?.agent??[]})
;return[...new Set(n)]}
var tg={mentions:20,words:5}
,ng=(e,t)=>_h(e).slice(0,tg.mentions).flatMap(e=>{let n=e.match(/[\p{L}\p{M}\p{N}]+/gu)?.slice(0,tg.words)??[]
,r=n.map((e,t)=>n.slice(0,t+1).join(` `))
;return r.filter((e,n)=>r.slice(0,n).every(t))})
,rg=e=>/(?:^|[\s(,;])@(\S*|\S+(?: [^\s@]*){1,4})$/.exec(e)?.[1]
;function ig(e,t){if(!e.includes(` `))return t;let n=V(e)
;return e.endsWith(` `)&&t.some(({agent:e,nick:t})=>e===n||V(t)===n)?[]:t.filter(({nick:t})=>` ${V(t)}`.includes(` ${n}${e.endsWith(` `)?` `:``}`))}
var ag=`agent `
,og=`queue `
,sg=`step `
,cg=e=>(st(e)?.steps??[]).map(({step:e,title:t})=>({value:sg+e,label:t,group:J(`transfer.step`)}))
,lg=`transfer`
;function ug({one:e}){let t=N(``)
,n=N(``)
,r=e.draft(`transfer`)
,i=N(!0)
,a=N(!1)
,s=nn(t.value,a.value)
,c=tf(A.value,dr.value?.agent)
,l=e=>c.filter(({value:t})=>t.startsWith(e))
,u=[...l(og),...cg(e.facts.value.service),...l(ag)]
,f=u.some(({value:e})=>e.startsWith(sg))
,h=a=>{let s=new FormData(a)
,c=String(s.get(`target`)??``).trim()
,l=o(u,c)??u.find(({value:e})=>e.slice(6).toLowerCase()===c.toLowerCase())
;if(u.length&&!l){let e=u.map(({label:e})=>K(e)).slice(0,8)
;n.value=J(`transfer.unknown`,{name:K(c),names:e.join(`, `)});
return}let d=function(e,t){return e.startsWith(sg)?{step:e.slice(5),return:t}:e.startsWith(ag)?{agent:e.slice(6)}:{queue:e.slice(6)}}(l?.value??`${s.get(`kind`)} ${c}`,i.value)
;e.forget(`transfer`),r.value.trim()&&e.model.thread.post({op:`note`,text:r.value.trim()}),e.model.thread.post({op:`transfer`,...d}),r.value=``,t.value=``,n.value=``,a.closest(`[popover]`)?.hidePopover()
}
;return d(m,{id:lg,label:J(`transfer.go`),icon:di,worded:!0,form:!0,onToggle:e=>{a.value=e,e||([t.value,n.value]=[``,``])
},children:d(`form`,{class:`transfer`,onSubmit:e=>{e.preventDefault(),h(e.currentTarget)
},children:[!A.value&&d(p,{label:J(`transfer.kind`),name:`kind`,choices:[{value:`queue`,label:J(`transfer.queue`)},{value:`agent`,label:J(`transfer.colleague`)}]}),d(rt,{name:`target`,label:J(f?`transfer.toOrStep`:A.value?`transfer.to`:`transfer.name`),empty:s,choices:u,text:t.value,onText:e=>{t.value=e,n.value=``
},trouble:n.value}),d(`p`,{class:`availability`,role:`status`,children:o(c,t.value)?.warning}),o(u,t.value)?.value.startsWith(sg)&&d(`label`,{class:`row`,children:[d(`input`,{type:`checkbox`,checked:i.value,onChange:({currentTarget:e})=>i.value=e.checked}),J(`transfer.return`)]}),d(p,{label:J(`transfer.note`),name:`word`,lines:2,value:r.value,onInput:({currentTarget:e})=>r.value=e.value}),e.hasModel&&a.value&&d(pf,{session:e.session,note:r,isAutomatic:!0,isTemporary:!0}),d(M,{type:`submit`,primary:!0,children:J(`transfer.go`)})]})})}
var dg=30
;function fg({inbox:e,unit:t,service:n},r){let i=e?.assignee
,a=(e,t,n,r)=>({value:e,label:t,status:n,request:r})
,o=hh(t).filter(({agent:e})=>e!==r&&e!==i)
,s=A.value?.queues.filter(e=>e.unit===t)??[]
;return[...i===r?[]:[a(r,J(`assign.me`),``,{op:`pull`,...i&&{from:i}})],...o.map(e=>a(e.agent,ui(e),_t(e)||(e.state===`signed_out`?J(`invite.signedOut`):``),{op:`transfer`,agent:e.agent})),...s.map(({queue:e})=>a(e,P(e),J(`assign.queue`),{op:`transfer`,queue:e})),...(st(n)?.steps??[]).map(({step:e,title:t})=>a(e,t,J(`transfer.step`),{op:`transfer`,step:e}))]}
function pg({one:e,me:t}){let n=N(``)
,r=N(!1)
,i=nn(n.value,r.value,e.facts.value.unit)
,a=e.facts.value.inbox?.assignee
,o=fg(e.facts.value,t)
,c=u(o,n.value).slice(0,dg)
;return d(m,{id:lg,class:`assign`,label:J(`assign.title`),text:a?s(a):J(`assign.go`),icon:tn,worded:!0,onToggle:e=>{r.value=e,e||(n.value=``)
},children:[d(`input`,{class:`field`,"aria-label":J(`assign.find`),placeholder:J(`assign.find`),value:n.value,onInput:({currentTarget:e})=>n.value=e.value,onKeyDown:t=>{let[n]=u(o,t.currentTarget.value)
;t.key===`Enter`&&!t.isComposing&&n&&(t.preventDefault(),w(lg),e.request(n.request))
}}),c.map(({label:t,status:n,request:r})=>d(M,{bare:!0,onClick:()=>e.request(r),children:[d(`bdi`,{class:`cut`,children:t}),` `,d(`span`,{class:`soft small-text`,children:n})]},JSON.stringify(r))),c.length===0&&d(`p`,{class:`soft`,children:i})]})}
function mg({one:e,isServing:t}){return d(m,{label:J(`more.title`),icon:ri,children:[t&&d(M,{bare:!0,onClick:()=>e.model.thread.post({op:`close`}),children:J(`more.close`)}),d(M,{bare:!0,onClick:()=>e.leave(),children:J(t?`more.leave`:`more.leaveCoaching`)})]})}
function hg({desk:e}){let t=e.order.value.waiting.length
;return e.only?null:d(M,{bare:!0,small:!0,class:`back`,"aria-label":J(`sheet.back`,{count:t}),onClick:()=>e.choose(null,!1),children:[d(si,{class:`back-arrow`}),t||``]})}
function gg({desk:e,one:t,onPerson:r}){let{phase:i,invitedAs:a,inbox:o,isClosed:s,data:c}=t.facts.value
,u=X(t.facts.value)
,{value:f}=t.model.events
,p=I(()=>c[`customer.subject`]||oo(f).text,[f])
,m={name:``,identifiers:[],channel:fo(f),forward:{model:t.model,subject:c[`customer.subject`]??``}}
;return d(`header`,{children:[d(hg,{desk:e}),d(`div`,{class:`grow`,children:[d(`h2`,{class:`cut`,dir:`auto`,children:t.name}),d(`p`,{class:`topic cut`,dir:`auto`,title:p,children:p})]}),d(`div`,{class:`actions`,children:[u&&!o&&D()&&d(M,{bare:!0,small:!0,icon:l,iconLabel:J(`invite.go`),title:J(`invite.long`),onClick:()=>t.dialog.value=`invite`}),u&&mo(A.value?.channels,m).length>0&&d(M,{bare:!0,small:!0,icon:ai,iconLabel:da(`email.forward`),onClick:()=>e.newMessage.value=m}),u&&o&&h()&&er(m.channel)?.kind===`email`&&d(M,{bare:!0,small:!0,icon:ur,iconLabel:Q(`merge`),title:Q(`merge.title`),onClick:()=>t.dialog.value=`merge`}),u&&o&&d(pg,{one:t,me:e.agent}),!o&&(u||i===`reading`&&!s&&G.value)&&d(ug,{one:t}),t.canPark&&d(mh,{one:t}),u&&o&&d(M,{bare:!0,small:!0,icon:n,"aria-label":J(`finish.spam`),onClick:()=>t.complete({spam:!0}),children:Q(`spam`)}),u&&d(eh,{one:t}),i===`open`&&a&&d(M,{small:!0,onClick:()=>t.leave(),children:J(`colleague.leave.${a}`)}),i===`open`&&!a&&!o&&d(mg,{one:t,isServing:u})]}),d(M,{small:!0,class:`fold`,icon:lt,iconLabel:J(`person.title`),onClick:r})]})}
function _g({one:e,past:t}){return d(z,{children:[d(`p`,{class:`notice quiet`,children:[d(`span`,{class:`grow`,children:J(`past.title`,{service:dt(t.service),day:f(t.started)})}),d(M,{small:!0,onClick:()=>e.past.value=null,children:J(`past.back`)})]}),d(e_,{session:t.session,through:e.through},t.session)]})}
function e_({session:e,through:t}){let n=N(null)
,r=N(``)
;return W(()=>(_s(e,t).then(e=>n.value=e,e=>r.value=e instanceof cr?lr(e.details):String(e)),()=>n.peek()?.dispose()),[e]),n.value?d(so,{model:n.value,describe:ch,through:t}):d(`p`,{class:`roll waits`,role:`status`,children:r.value||J(`past.loads`)})}
var t_=5
,n_=8e3
;function r_(e,t){let n=N(``)
,r=t.length>0?document.querySelector(`#write`):null
,i=r?.value===e.value?r.selectionStart:e.value.length
,a=n.value===e.value?void 0:rg(e.value.slice(0,i))
,o=a===void 0?[]:u(ig(a,t).map(e=>({...e,value:e.agent,label:e.nick||e.agent})),a).slice(0,t_)
,s=n=>{r&&n&&(r.setRangeText(`${gh(n,t)} `,i-(a?.length??0),i,`end`),e.value=r.value,c.moveTo(0))
}
,c=de({id:`mentions`,count:o.length,picks:({key:e})=>e===`Enter`||e===`Tab`,onPick:e=>s(o[e]),onDismiss:()=>n.value=e.value})
;return{onKey:e=>o.length>0&&!e.isComposing&&!e.altKey&&c.onKey(e),suggestions:o.length>0&&d(`div`,{id:`mentions`,class:`menu choices`,role:`listbox`,"aria-label":J(`mention.title`),children:o.map((e,t)=>d(`div`,{...c.option(t),children:[d(`bdi`,{children:e.label}),` `,d(`span`,{class:`soft small-text`,children:e.agent})]},e.agent))}),list:c.activeId?{id:`mentions`,row:c.activeId}:void 0}}
function i_({one:{model:e},me:t}){let n=e instanceof E?Object.entries(e.composing.value):[]
,r=new Set([...n.filter(([,e])=>R.value-e<n_).map(([e])=>e),...[...e.typists.value.keys()].flatMap(t=>e.party(t)?.agent??[])])
;r.delete(t);
let i=[...r].map(e=>K(s(e))).join(`, `)
;return d(`div`,{"aria-live":`polite`,children:i&&d(`p`,{class:`notice replying`,children:J(`sheet.replying`,{names:i,count:r.size})})})}
var a_=e=>JSON.parse(e)
;function o_({name:e}){return d(`p`,{class:`row grow`,children:[d(ie,{}),d(`span`,{class:`cut`,dir:`auto`,children:e})]})}
function s_({file:e}){return e.value?d(`div`,{class:`row attached`,children:[d(o_,{name:a_(e.value)[1]}),d(M,{bare:!0,small:!0,iconLabel:J(`responses.noFile`),icon:q,onClick:()=>e.value=``})]}):null}
var c_={choices:5,letters:24}
;function l_(e,t){if(e)return JSON.parse(e);let n=t.split(`
`).map(e=>e.trim()).filter(Boolean)
;if(n.length)return{type:n.length<=c_.choices&&n.every(e=>e.length<=c_.letters)?`quick_replies`:`list`,items:n.map((e,t)=>({id:String(t+1),title:e}))}}
function u_({shown:e,lines:t,isOpen:n}){let r=l_(e.value,t.value)
;return!r&&!n.value?null:d(`div`,{class:`beside`,children:[e.value&&r?d(cs,{content:r}):d(`textarea`,{name:`choices`,class:`field`,dir:`auto`,rows:3,"aria-label":J(`choices.lines`),placeholder:J(`choices.lines`),value:t.value,ref:e=>{e&&!t.peek()&&e.focus()
},onInput:({currentTarget:e})=>{t.value=e.value
}}),d(M,{bare:!0,small:!0,iconLabel:J(`choices.drop`),icon:q,onClick:()=>{e.value=``,t.value=``,n.value=!1
}})]})}
var d_=e=>e.match(/(?:^|\n)\/([^\n/]*)$/)?.[1]??null
,f_=(e,t)=>e.replace(/\/[^\n/]*$/,()=>t)
,p_=class{constructor(e){this.found=L(null),this.at=L(0),this.typed=null,this.answer=Promise.resolve(),this.session=e
}
look(e){e!==this.typed&&(this.typed=e,this.at.value=0,e===null?this.found.value=null:this.answer=this.ask(e))
}
async take(){return await this.answer,this.found.value?.[this.at.value]}
async ask(e){let{responses:t}=await F(`GET /v1/responses`,{query:{session:this.session,q:e}}).catch(()=>({responses:[]}))
;e===this.typed&&(this.found.value=t)
}
}
,m_=`responses`
;function h_(e,{text:t,shown:n,file:r,isOn:i}){let a=I(()=>new p_(e),[e])
,o=i?d_(t.value):null
;W(()=>a.look(o),[a,o]);
let s=I(()=>{let e=!1
,i=!1
,o=async()=>{e=!0,a.look(d_(t.peek()));
let o=await a.take()
;o&&(t.value=f_(t.peek(),o.text),n.value=o.content?JSON.stringify(o.content):``,o.file&&(r.value=JSON.stringify([o.name,o.file]))),o&&i&&setTimeout(()=>document.querySelector(`#write`)?.form?.requestSubmit()),e=!1,i=!1
}
;return(t,n)=>{n&&e?i=!0:o()
}},[a,t,n,r,i])
,c=a.found.value?.length??0
,l=de({id:m_,count:c,at:a.at,picks:ms,onPick:s,followsPointer:!0})
;return{finder:a,list:l,onKey:e=>i&&d_(t.peek())!==null&&a.found.peek()?.length!==0&&l.onKey(e)}}
function g_({found:e,list:t,customer:n,channel:r}){let i=e[t.active]
;return d(`div`,{class:`responses`,children:[d(`div`,{id:m_,role:`listbox`,"aria-label":J(`responses.title`),class:`found`,children:[e.map((e,n)=>d(`div`,{class:`response`,...t.option(n),children:[d(`b`,{class:`cut`,dir:`auto`,children:e.shortcut??e.name}),d(`span`,{class:`cut soft`,dir:`auto`,children:e.text})]},e.name)),!e.length&&d(`p`,{class:`soft`,children:J(`responses.none`)})]}),i&&d(__,{one:i,customer:n,channel:r})]})}
function __({one:{text:e,content:t,file:n},customer:r,channel:i}){let a=i?.capabilities&&ca(e,t,i.capabilities)
;return d(`div`,{class:`preview`,children:[d(`p`,{class:`small-text soft`,children:J(`responses.seen`,{name:r})}),!a&&d(`div`,{class:`message mine last`,children:d(`div`,{class:`what`,children:[d(is,{text:t?as(e,t):e,markdown:!i}),t&&d(cs,{content:t}),n&&d(o_,{name:n})]})}),i&&d(io,{channel:i,text:e,content:t,hasFile:!!n}),d(`p`,{class:`small-text soft how`,children:[d(`kbd`,{children:`↑`}),` `,d(`kbd`,{children:`↓`}),` `,J(`commands.choose`),` `,d(`kbd`,{children:`Enter`}),` `,J(`responses.take`)]})]})}
function e1({desk:e,one:n,name:r,channel:i}){let{audience:a,inbox:o,unit:c,service:l,phase:u}=n.facts.value
,f=u!==`open`
,p=f||a!==`all`
,m=p?`staff`:n.to.value
,h=m===`staff`
,g=i?.kind===`email`&&!h
,_=K(r)
,v=N(!1)
,y=n.draft(m)
,[b,x,S]=[n.draft(`content`),n.draft(`choices`),n.draft(`file`)]
,{finder:C,list:w,onKey:ee}=h_(n.session,{text:y,shown:b,file:S,isOn:!h})
,ne=C.found.value
,re=n.draft(`quote`)
,T=eo(i)
,E=h?null:T
,ae=i?.templates.length&&!h?()=>n.dialog.value=`template`:void 0
,D=h?void 0:l_(b.value,x.value)
,O=n.canPark&&!h&&!E
,oe=!!o&&O
,se=h&&(o||st(l)?.inbox)
;_i(e=>se?[``,...ng(y.value,e)]:[],c);
let ce=se?hh(c).filter(({agent:t})=>t!==e.agent):[]
,le=r_(y,ce)
,k=eg(y.value,ce).map(s).join(`, `)
,A=t(null)
,ue=e=>{A.current=e,document.querySelector(`#write`)?.form?.requestSubmit(),A.current=null
}
,de=function(e){let t=e.draft(`began`)
,n=e.draft(`all`).value.trim()!==``
;return cn(()=>{t.value=n?t.value||String(e.lastShown):``
}),()=>Math.min(Number(t.value)||1/0,e.lastShown)}(n)
,fe=I(de,[n.dialog.value])
,pe=e=>o&&!h?{unless_answered:!0,after:e}:void 0
;cn(()=>{e.wantsToWrite&&document.getElementById(`write`)?.focus()
},[]);
let me=e=>{n.fresh.value=void 0;
let t=eg(e,ce)
;if(h&&(o||f||t.length>0))return void n.model.thread.post({op:`note`,text:e,mentions:t});let r=de()
,a=g&&i.cc?{cc:ua(n.model,n.facts.value.data)}:{}
,s=re.value&&!h?{reply_to:Number(re.value)}:{}
,c=n.model.send(function(e,t){return!t||![`quick_replies`,`list`].includes(t.type)||as(e,t)!==e?e:`${e}
${os(t.items.map(({title:e=``})=>e))}`}(e,D),{audience:m,...s,...pe(r),...a,...D?{content:D}:{}})
;h||(S.value&&n.model.files?.addFromResponse(...a_(S.value),pe(r)),A.current&&n.afterSending(c,A.current,r),n.draft(`began`).value=``,re.value=``,S.value=``,b.value=``,x.value=``,v.value=!1)
}
;return cn(()=>{p&&(n.to.value=n.draft(`staff`).value?`staff`:`all`)
},[p,y.value]),d(`div`,{class:`writes`,children:[E&&d(ao,{obstacle:E,onTemplate:ae}),n.hasModel&&!ne&&!f&&d(ff,{one:n,onSend:h||E?void 0:me}),ne&&d(g_,{found:ne,list:w,customer:_,channel:i}),d(i_,{one:n,me:e.agent}),le.suggestions,d(rs,{id:`write`,class:h?`whispers`:``,draft:y,onKey:e=>{if(le.onKey(e)||ee(e)||g&&!e.altKey&&!e.ctrlKey&&!e.metaKey)return!0;if(ms(e)&&(E||e.target.form?.reportValidity()===!1))return e.preventDefault(),!0;let t=e.isComposing?void 0:fc(e)?.name
;return!(t===`sendAndPark`&&O)&&!(t===`sendAndComplete`&&oe)?!1:(e.preventDefault(),ue(t===`sendAndPark`?`park`:`conclude`),!0)},list:w.activeId?{id:m_,row:w.activeId}:le.list,disabled:E===`optedOut`,hint:h?J(ce.length?`mention.hint`:`write.whisperHint`):g&&!ud()?da(`email.hint`):te(`write.hint`),onSend:me,onTyping:t=>{h||e.socket.send({op:`typing`,session:n.session,on:t})
},before:d(z,{children:[d(`div`,{class:`row`,children:[d(`fieldset`,{class:`switch`,children:[d(`legend`,{class:`unseen`,children:J(`write.to`)}),!p&&d(t1,{one:n,to:`all`,label:J(`write.toCustomer`,{name:_})}),d(t1,{one:n,to:`staff`,label:J(`write.toColleagues`),isOnly:p})]}),d(`span`,{class:`grow`}),h&&d(`span`,{class:`small-text soft cut`,children:k?J(`mention.notifies`,{names:k}):J(`write.unseen`,{name:_})})]}),!h&&d(la,{model:n.model,channel:i,data:n.facts.value.data}),re.value&&!h&&d(`div`,{class:`row quoting`,children:[d(ga,{model:n.model,seq:Number(re.value)}),d(M,{bare:!0,small:!0,icon:q,iconLabel:da(`quote.drop`),onClick:()=>re.value=``})]})]}),after:d(z,{children:[!h&&d(u_,{shown:b,lines:x,isOpen:v}),!h&&d(s_,{file:S}),i&&!h&&!E&&d(z,{children:[d(io,{channel:i,text:y.value,content:D,hasFile:S.value!==``}),d(oa,{channel:i,text:y.value,content:D})]}),d(`div`,{class:`row tools`,children:[!E&&!f&&d(ic,{model:n.model,audience:m,guard:()=>pe(de()),low:!0}),!h&&E!==`optedOut`&&d(z,{children:[d(M,{bare:!0,small:!0,icon:gr,iconLabel:J(`responses.open`),onClick:()=>{ne||(y.value+=y.value?`
/`:`/`),document.getElementById(`write`)?.focus()
}}),d(M,{bare:!0,small:!0,iconLabel:J(`choices.open`),icon:ln,"aria-pressed":v.value,onClick:()=>v.value=!v.value})]}),ae&&!E&&d(M,{bare:!0,small:!0,icon:ie,iconLabel:da(`template.title`),onClick:ae}),d(`span`,{class:`grow small-text soft cut key-hint`,children:!p&&!O&&!E&&J(h?`write.back`:`write.how`,{key:Y(`whisper`)})}),O&&d(M,{bare:!0,small:!0,class:`send-and-park`,title:Y(`sendAndPark`),onClick:()=>ue(`park`),children:d(`span`,{class:`cut`,children:J(`park.send`)})}),oe&&d(M,{bare:!0,small:!0,class:`send-and-park`,title:Y(`sendAndComplete`),onClick:()=>ue(`conclude`),children:d(`span`,{class:`cut`,children:J(`finish.send`)})}),d(M,{type:`submit`,primary:!0,small:!0,class:`send`,disabled:E!==null,children:[h?J(`write.whisper`):te(`write.send`),` `,d(dn,{mirror:!0})]})]})]})}),i&&n.dialog.value===`template`&&d(po,{templates:i.templates,onSend:e=>n.model.thread.post({op:`send`,...e,...pe(fe)}),onClose:()=>n.dialog.value=null})]})}
function t1({one:e,to:t,label:n,isOnly:r}){return d(`label`,{children:[d(`input`,{type:`radio`,name:`audience`,value:t,checked:r||e.to.value===t,onChange:()=>e.to.value=t}),t===`staff`&&d(ni,{size:`small`}),d(`span`,{class:`cut`,children:n})]})}
var n1={transfer:`transfer.go`,conclude:`finish.go`,leave:`more.leave`,close:`more.close`,pull:`assign.me`,accept:`offer.accept`,consult:`invite.go`,end_consult:`colleague.remove`,park:`park.go`,tags:`tags.title`}
,r1=(e,{frame:t})=>t.op===`consult`||t.op===`transfer`?lf(e):lr(e)
;function i1(e){let t=n1[e.frame.op]
;return lo(e)??(t?J(t):e.frame.op)}
var a1=`conversation-tags`
;function o1({desk:e,one:t,onPerson:n}){let{model:r}=t
,{service:a,queue:o,phase:s,thread:l,audience:u,data:f,wasMentioned:p,isClosed:m}=t.facts.value
,h=co(r)
;c1(t);
let g=s===`open`&&u===`all`
,_=e=>{t.to.value=`all`,t.draft(`quote`).value=String(e),document.getElementById(`write`)?.focus()
}
,{name:v}=t
,y=X(t.facts.value)
,b=y&&t.facts.value.inbox?.reply_due
,x=()=>t.dialog.value=null
,S=$.value===`all`&&!e.isActive(t.session)&&i.value.q
,C=[a&&dt(a),o&&P(o)].filter((e,t,n)=>e&&n.indexOf(e)===t)
;return d(`section`,{class:`sheet`,"aria-label":J(`sheet.title`,{name:v}),children:[d(gg,{desk:e,one:t,onPerson:n}),d(`div`,{class:`about`,children:[d(fa,{channel:t.facts.value.channel}),h?.kind===`email`&&d(`bdi`,{class:`address cut`,children:pa(h.address)}),oe(f)&&d(`span`,{class:`left-message`,children:J(`sheet.leftMessage`)}),d(`span`,{class:`soft cut`,children:C.join(`, `)}),d(l1,{desk:e,one:t}),d(`span`,{class:`grow`}),b&&d(`span`,{class:`soft`,children:J(`sheet.replyDue`,{due:c(b)})})]}),S&&d(cp,{one:t,q:S}),l&&d(mp,{one:t,thread:l}),t.past.value?d(_g,{one:t,past:t.past.value}):d(so,{model:r,describe:s===`reading`?ec:ch,canWrite:g||!!t.facts.value.completing,onQuote:g&&h?.capabilities?.quotes?_:void 0,Below:t.hasModel?mf:void 0,unread:t.fresh.value,pinned:t.pinned.value,through:t.through,children:[d(fs,{model:r}),d(ls,{model:r,explain:r1,describeWrite:i1,onEdit:(e,n)=>t.writeAgain(e,n),actions:e=>d(d1,{one:t,entry:e})}),d(nc,{model:r,explain:lr})]}),d(f1,{desk:e,one:t}),s!==`open`&&d(rh,{desk:e,one:t}),(s===`open`||p&&!m)&&d(s1,{desk:e,one:t,channel:h}),s===`done`&&t.isHeld&&d(nh,{one:t}),y&&t.dialog.value===`invite`&&d(uf,{one:t,onClose:x}),y&&t.dialog.value===`park`&&d(_f,{one:t,onClose:x}),y&&h&&t.dialog.value===`merge`&&d(ip,{desk:e,one:t,address:h.address,onClose:x}),t.dialog.value===`routing`&&d(ap,{session:t.session,name:v,onClose:x})]})}
function s1({desk:e,one:t,channel:n}){let r=(er(t.facts.value.channel)?.kind??`email`)===`email`
;return n===void 0&&r?d(`p`,{class:`done`,children:Q(`loading`)}):d(e1,{desk:e,one:t,name:t.name,channel:n??null})}
function c1(e){let{last:t,customer:n,inbox:r,channel:i}=e.facts.value
,a=(r||i)&&t?.by===n?t.seq:0
;W(()=>{let t=requestAnimationFrame(()=>{let t=document.querySelector(`.sheet .log [data-seq="${a}"]`)
,n=t?.closest(`.roll`)
;!t||!n||e.pinned.peek()||t.clientHeight<n.clientHeight/2||t.getBoundingClientRect().top>=n.getBoundingClientRect().top||(n.dispatchEvent(new Event(`scroll`)),t.scrollIntoView(),n.dispatchEvent(new Event(`scroll`)))
})
;return()=>cancelAnimationFrame(t)},[a])
}
function l1({desk:e,one:t}){let{tags:n,unit:r,phase:i,isClosed:a,completing:o}=t.facts.value
,s=i===`open`||i===`wrap-up`||!!o
;return d(tc,{id:a1,label:J(`tags.title`),addLabel:J(`tags.add`),tags:n,available:rr(r),onChange:s?e=>t.request({op:`tags`,...e}):a&&h()?n=>B(`POST /v1/sessions/{session}/tags`,{path:{session:t.session},body:{id:fi(),...n}}).then(()=>t.readLateEvents()).catch(t=>e.trouble.value=sn(t)):void 0})}
var u1=[410,413,422]
;function d1({one:e,entry:t}){let{state:n,tried:r,frame:i,refusal:a}=t
;return i.op===`send`?n===`refused`&&!u1.includes(a?.status??0)?d(M,{small:!0,onClick:()=>e.model.resend(t),children:J(a?.code===`already_answered`?`pending.anyway`:`pending.again`)}):n!==`sending`||r?null:d(M,{bare:!0,small:!0,onClick:()=>e.writeAgain(e.model.withdraw(t),t),children:J(`pending.back`)}):null}
function f1({desk:e,one:t}){let{closesAt:n,phase:r,here:i,customer:o,email:s,inbox:l,parked:u}=t.facts.value
,f=n?Math.max(0,(Date.parse(n)-R.value)/1e3):0
;return ii.value?r===`open`?l&&u?d(`p`,{class:`notice quiet`,children:[d(`span`,{class:`grow`,children:J(`done.parked`,{due:c(u.due)})}),d(M,{bare:!0,small:!0,onClick:()=>void e.pull(t.session,l.assignee),children:J(`workbin.resume`)}),d(sh,{desk:e,one:t})]}):el(t.facts.value)?d(`p`,{class:`notice quiet`,children:[d(`span`,{class:`grow`,children:[d(`b`,{children:[Q(`withBot`),`.`]}),` `,Q(`withBot.hint`)]}),d(M,{bare:!0,small:!0,onClick:()=>void e.pull(t.session,null),children:Q(`takeOver`)})]}):tl(t.facts.value)?d(`p`,{class:`notice overdue`,children:[d(a,{}),J(`sheet.overdue`,{name:K(t.name)})]}):n?d(`p`,{class:`notice`,children:J(`sheet.closes`,{time:an(f)})}):i.get(o)?.away?d(`p`,{class:`notice quiet`,children:[d(s?ai:ni,{}),J(s?`sheet.awayEmail`:`sheet.away`,{name:K(t.name),email:K(s?.address??``)})]}):null:null:d(`p`,{class:`notice`,role:`status`,children:[d(gn,{}),d(`span`,{children:[d(`b`,{children:J(`lost.since`,{time:at(oi.value)})}),` `,J(`lost.writeOn`)]})]})}
function p1(e){let{value:t}=e.facts
,n=X(t)&&D()&&!t.inbox
,r=(t.phase===`open`||t.phase===`wrap-up`)&&rr(t.unit).length>0
,i=n?t.consults.filter(({agent:e})=>e):[]
;return[n&&{label:J(`invite.long`),icon:l,key:`invite`,run:()=>e.dialog.value=`invite`},e.canPark&&{label:J(`park.long`),icon:na,key:`park`,run:()=>e.dialog.value=`park`},r&&{label:J(`tags.add`),icon:en,key:`tag`,run:()=>w(`conversation-tags`)},...i.flatMap(t=>od(e,t)).map(({label:e,run:t})=>({label:e,run:t,icon:tn}))].filter(e=>e!==!1).map(e=>({...e,group:`here`}))}
function m1(e){let t={name:``,identifiers:[]}
;return!D()||mo(A.value?.channels,t).length===0?[]:[{group:`others`,label:da(`new.title`),icon:le,run:()=>e.newMessage.value=t}]}
var h1=[`break`,`lunch`,`after call work`,`training`]
;function g1(e){let t={break:`reason.break`,lunch:`reason.lunch`,"after call work":`reason.after`,training:`reason.training`,no_answer:`reason.noAnswer`}
;return Object.hasOwn(t,e)?J(t[e]):e}
var _1=()=>A.value?.reasons.length?A.value.reasons:h1
;function e0({desk:e,onCommands:t}){let{value:n}=e.own
,{value:r}=e.wanted
,i=n?.state===`ready`
,a=e.socket.state.value===`connected`&&!r
,o=(r??n?.state)===`ready`?J(`own.ready`):J(`own.notReady`)
,s=!i&&n?.reason&&!r?`: ${g1(n.reason)}`:``
,c=ee()?he(e.agent):void 0
,l=c?_t(c):``
,u=!i&&l||`${o}${s}`
,f=N(!1)
;return d(`header`,{children:[d(`span`,{class:`own`,children:[d(M,{id:`ready`,small:!0,"aria-pressed":i,title:J(i?`own.rest`:`own.go`),onClick:()=>{id(),e.go(i?`not_ready`:`ready`)
},children:[d(`span`,{class:`dot ${i&&a?`on`:``}`}),d(`span`,{class:`cut`,children:a||!n?d(`b`,{children:u}):J(`own.unsure`,{state:u})})]}),d(m,{label:J(`own.menu`),icon:C,children:[d(M,{bare:!0,onClick:()=>void e.go(`ready`),children:J(`own.ready`)}),_1().map(t=>d(M,{bare:!0,onClick:()=>void e.go(`not_ready`,t),children:[J(`own.notReady`),`: `,g1(t)]},t)),c&&d(M,{bare:!0,onClick:()=>f.value=!0,children:l||J(`away.go`)})]})]}),f.value&&d(ep,{agent:e.agent,onClose:()=>f.value=!1}),d(`span`,{class:`grow`}),m1(e).map(({label:e,run:t})=>d(M,{bare:!0,small:!0,icon:pt,iconLabel:J(`list.compose`),onClick:t},e)),d(M,{bare:!0,small:!0,class:`commands`,icon:on,onClick:t,children:[d(`span`,{class:`unseen`,children:J(`commands.title`)}),d(`kbd`,{children:Y(`commands`)})]})]})}
function t0({desk:e}){let{state:t,reason:n}=e.own.value??{}
;return t!==`not_ready`||n!==`no_answer`?null:d(`div`,{class:`no-answer`,role:`alert`,children:[d(`p`,{children:J(`own.noAnswer`)}),d(M,{small:!0,disabled:e.wanted.value!==null,onClick:()=>void e.go(`ready`),children:J(`own.go`)})]})}
var n0=()=>document.getElementById(`write`)?.focus()
;function r0(e,t){return[...i0(e,t),...a0(e,t),...o0(e),...m1(e),...function(e){let t=e.lists.assigned.value.filter(({status:e})=>e===`parked`)
,n=(t,n)=>({session:r,nick:i})=>({group:`others`,label:J(t,{name:k(i,r)}),icon:n,run:()=>void e.pull(r)})
;return[...t.map(n(`workbin.resumeWhom`,na)),...gd(e).map(n(`pull.takeWhom`,tt))]}(e)]}
function i0(e,t){let{value:r}=e.current
;if(!r)return[];let{phase:i,inbox:a}=r.facts.value
,o=X(r.facts.value)
;return[o&&{group:`here`,label:J(a?`assign.title`:`transfer.long`),icon:di,key:`transfer`,run:()=>w(`transfer`)},o&&{group:`here`,label:J(`write.toColleagues`),icon:ni,key:`whisper`,run:()=>function(e){let{value:t}=e.current
;t&&(t.to.value=t.to.value===`staff`?`all`:`staff`),n0()
}(e)},(o||i===`wrap-up`)&&{group:`here`,label:J(`finish.long`),icon:g,key:`finish`,run:s0},...p1(r),o&&!!a&&{group:`here`,label:J(`finish.spam`),icon:n,run:()=>r.complete({spam:!0})},o&&!a&&{group:`here`,label:J(`more.close`),icon:q,run:()=>r.model.thread.post({op:`close`})},i===`open`&&!a&&{group:`here`,label:J(o?`more.leave`:`more.leaveCoaching`),icon:pe,run:()=>r.leave()},{group:`here`,label:J(`person.long`),icon:rn,key:`person`,run:()=>t.showPerson()},i===`done`&&{group:`here`,label:J(`done.close`),icon:q,run:()=>e.close(r.session)}].filter(e=>e!==!1)}
function a0(e,t){let[n]=e.offers.value
,r=n?k(n.nick,n.session):``
;return[n!==void 0&&{group:`self`,label:J(`offer.acceptWhom`,{name:r}),icon:g,key:`accept`,run:()=>e.accept(n)},n!==void 0&&{group:`self`,label:J(`offer.declineWhom`,{name:r}),icon:q,key:`decline`,run:()=>e.decline(n)},{group:`self`,label:J(`own.toggle`),icon:tt,key:`ready`,run:()=>function(e){e.go(e.own.value?.state===`ready`?`not_ready`:`ready`)
}(e)},..._1().map(t=>({group:`self`,label:`${J(`own.notReady`)}: ${g1(t)}`,icon:tt,run:()=>void e.go(`not_ready`,t)})),...Object.keys(nd).filter(e=>e!==rd.value).map(e=>({group:`self`,label:J(`sound.${e}`),icon:ir,run:()=>function(e){rd.value=e,td.set(`loudness`,e),uu(nd[e])
}(e)})),{group:`self`,label:J(`keys.title`),icon:ln,key:`keys`,run:t.showKeys},{group:`self`,label:J(`own.signOut`),icon:dn,run:()=>void pr()}].filter(e=>e!==!1)}
function o0(e){let t=t=>()=>{let n=e.lists.near(t)
;n&&e.choose(n)
}
,n=e.held.value.map(t=>{let{last:n}=t.facts.value
,r=n?`, ${n.text.slice(0,60)}`:``
;return{group:`others`,label:`${t.name}${r}`,icon:hi,run:()=>e.choose(t.session)}})
;return[{group:`others`,label:J(`keys.next`),icon:C,key:`next`,run:t(1)},{group:`others`,label:J(`keys.previous`),icon:ea,key:`previous`,run:t(-1)},...n,...e.lists.assigned.value.map(({session:t,nick:n,subject:r})=>({group:`others`,label:[k(n,t),r].filter(Boolean).join(`, `),icon:hi,run:()=>e.choose(t)})),...ld.map(e=>({group:`others`,label:Q(`view.go`,{name:Q(`view.${e}`)}),icon:ln,run:()=>j(dd(e),{step:!0})}))]}
function s0(){let e=document.getElementById(gm)
;e?.contains(document.activeElement)?th():e?.checkVisibility()?e.querySelector(`input`)?.focus():w(_m)
}
function c0({name:e,nth:t},n,r){let i={commands:r.showCommands,write:n0,part:l0}
;if(i[e])return i[e](),!0;if(e===`nth`&&t){let e=n.lists.near(t,!0)
;return e&&n.choose(e),e!==void 0}let a=r0(n,r).find(({key:t})=>t===e)
;return a?.run(),a!==void 0}
function l0(){let e=[document.querySelector(`.line.here`)?`.line.here`:`#ready`,`.roll`,`#write`,`.side button, .side input`].map(e=>document.querySelector(e)).filter(e=>e?.checkVisibility())
;e[(e.findIndex(e=>e?.closest(`aside, .roll, .composer`)?.contains(document.activeElement))+1)%e.length]?.focus()
}
function u0({desk:e}){let{value:t}=e.newMessage
;return t?d(to,{recipient:t,onStarted:t=>e.showAssigned(t),onClose:()=>e.newMessage.value=null}):null}
function d0({desk:e}){return e.trouble.value?d(`p`,{class:`toast`,role:`alert`,children:[e.trouble.value,d(M,{bare:!0,small:!0,icon:q,iconLabel:J(`trouble.close`),onClick:()=>e.trouble.value=``})]}):null}
function f0({one:e}){let{nick:t,contact:n,data:r}=e.facts.value
,{name:i}=e
,a=Object.entries(n).filter(([e,n])=>e!==`name`||n!==t)
;return d(`section`,{class:`contact-section`,children:[d(`div`,{class:`row who`,children:[d(gi,{name:i,class:`big`}),d(`div`,{class:`grow`,children:[d(`h2`,{dir:`auto`,children:i}),d(p0,{facts:e.facts.value})]})]}),d(`dl`,{class:`facts`,children:[...a,...Object.entries(r)].map(([e,t])=>d(ts,{name:e,value:t},e))})]})}
function p0({facts:{identity:e,link:t}}){let n=e!==``||t?.verified
;return d(`p`,{class:`small-text soft row`,children:[n?d(nt,{size:`small`,class:`proved`}):d(rn,{size:`small`}),d(`span`,{class:`cut`,children:e?J(`person.proved`,{identity:K(e)}):J(n?`person.verified`:`person.said`)})]})}
function m0({desk:e,one:t}){let{link:n,nick:r,unit:i,contact:a,data:o,phase:c,channel:l,invitedAs:u,isClosed:f,inbox:p}=t.facts.value
,{session:m}=t
,h=t.through!==``
,g=h||!G.value?m:``
,_=ho(n?.contact_id??m,g,`${n?.seq} ${p?.assignee} ${c===`reading`}`)
,v=n?.previous
,{value:y}=_.profile.data
,b=l!==``&&!y&&!!_.profile.problem.value
,{data:x}=ei(async()=>b?_a(m):null,`${m} ${b}`)
,S=x.value?.address
,C=S?[{kind:`channel`,scope:l,value:S,verified:!1}]:[]
,w={name:y?.attributes.name??r,identifiers:y?.identifiers??C,channel:l}
;return d(es,{contact:_,conversation:{session:m,name:t.name,unit:i,attributes:a,revision:JSON.stringify([n?.seq,_.profile.data.value?.version,o])},status:d(p0,{facts:t.facts.value}),actions:d(ha,{recipient:w,onOpen:t=>e.newMessage.value=t}),rareActions:!u&&(c!==`reading`||G.value)&&d(sa,{session:m,name:t.name,isOnChannel:l!==``,revision:f}),readOnly:!h&&!G.value,selected:t.past.value?.session,onOpen:n=>{g?t.past.value=n:e.choose(n.session)
},children:[S&&d(ts,{name:`channel`,value:pa(S)}),Object.entries(o).map(([e,t])=>d(ts,{name:e,value:t},e)),v&&d(_o,{label:J(`person.previous`),children:[s(v.agent),`, `,tr(v.at)]})]})}
function h0({one:e}){let{here:t,me:n,consults:r}=e.facts.value
,i=[...t.values()].filter(({role:e})=>e!==`flow`)
;if(i.length===0)return null;let a=({role:t,nick:n})=>t===`customer`?k(n,e.session):n??``
;return d(`section`,{children:[d(`h2`,{children:J(`people.title`)}),d(`ul`,{class:`people`,children:[i.map(t=>d(`li`,{class:g0(t)?`unseen-by-customer`:``,children:[d(gi,{name:a(t),highlighted:t.party===n,...t.role===`bot`?{icon:nr}:{}}),d(`span`,{class:`grow cut`,dir:`auto`,children:t.party===n?J(`people.you`):a(t)}),d(`span`,{class:`small-text soft`,children:_0(t,e)}),X(e.facts.value)&&r.filter(({agent:e})=>e===t.agent).map(t=>d(sd,{one:e,consult:t},t.consult))]},t.party)),r.filter(({agent:e})=>!e).map(t=>d(cd,{one:e,consult:t},`invitation ${t.consult}`))]})]})}
var g0=({audience:e=`all`})=>e!==`all`
;function _0(e,t){if(e.away)return J(`people.away`);if(t.model.typists.value.has(e.party))return J(`people.writes`);let n=t.facts.value.consults.find(({agent:t})=>t===e.agent)
;return n?J(`people.${n.mode}`):e.audience===`supervisors`?J(`people.watches`):g0(e)?J(`people.coaches`):e.role===`customer`?gs(t.model):e.party===t.facts.value.me?J(`people.youAnswer`):J(e.role===`bot`?`people.bot`:`people.answers`)}
function ev({desk:e,one:t,isOpen:n,onClose:r}){let{phase:i,isClosed:a,service:o}=t.facts.value
;return d(`aside`,{tabIndex:0,class:`side ${n?`open`:``}`,"aria-label":J(`person.title`),children:[d(M,{bare:!0,small:!0,class:`fold`,icon:q,iconLabel:J(`person.close`),onClick:r}),D()&&i!==`taking`&&o?d(m0,{desk:e,one:t}):d(z,{children:[d(f0,{one:t}),!D()&&d(dp,{one:t},t.session)]}),i===`open`&&st(o)?.assist&&d(df,{one:t}),!a&&d(h0,{one:t}),(!e.isActive(t.session)||$.value===`all`)&&!e.only&&d(lp,{one:t})]})}
var tv=()=>new URLSearchParams(location.hash.slice(1)).get(`session`)?.trim().toLowerCase()||null
,nv=L(tv())
;addEventListener(`hashchange`,()=>nv.value=tv());
function rv({desk:e,session:t}){W(()=>_n(()=>e.socket.lastReceivedAt),[e]);
let n=N(!1)
,{value:r}=e.current
,i=e.offers.value.find(e=>e.session===t)
;return d(`div`,{class:`staff desk embedded`,children:[d(`main`,{children:[r&&!i?d(`div`,{class:`panel`,"data-phase":r.facts.value.phase,"data-session":t,children:[d(o1,{desk:e,one:r,onPerson:()=>n.value=!n.value}),d(ev,{desk:e,one:r,isOpen:n.value,onClose:()=>n.value=!1})]}):d(`section`,{class:`sheet wide`,"aria-label":J(`empty.title`),children:d(`div`,{class:`empty`,children:i?d(`ul`,{"aria-label":J(`offer.title`),children:d(hc,{offer:i,rings:!0,onAccept:()=>e.accept(i),onDecline:()=>e.decline(i)})}):d(`p`,{role:`status`,children:J(`embedded.notYours`)})})}),d(d0,{desk:e})]}),d(u0,{desk:e}),d(`footer`,{class:`status ${ii.value?``:`lost`}`,children:[d(`h1`,{class:`unseen`,children:`Holdfast`}),d(`span`,{class:`grow`}),d(ht,{state:e.socket.state.value})]})]})}
var iv=50
,av=20
;async function ov(e,t){let n={entries:[],cursor:``,partial:!1}
;for(let r=0
,i=0
;r<t&&i<t*av;i+=1){let t=await F(`GET /v1/inbox`,{query:{...e,cursor:n.cursor,limit:iv}}).catch(e=>{if(!(e instanceof cr&&e.details.field===`view`))throw e})
;if(!t||(n.entries.push(...t.entries),n.partial||=t.partial,n.cursor=t.cursor??``,!n.cursor))break;t.entries.length>0&&(r+=1)
}return n}
var sv=class extends li{constructor(e,t=1){let n=t
;super(()=>Promise.all(e.map(e=>ov(e,n)))),this.entries=U(()=>this.data.value?.flatMap(({entries:e})=>e)??[]),this.showMore=()=>{n+=1,this.load()
}
}
}
,cv=5e3
,lv=6e4
,uv=[`pointermove`,`pointerdown`,`keydown`,`focus`]
,dv=Date.now()
;for(let e
 of uv)addEventListener(e,()=>dv=Date.now());
var fv=()=>!document.hidden&&Date.now()-dv<lv
;function pv(e,t){dv=Date.now();
let n=!1
,r=()=>{(n=!fv())||e()
}
,i=()=>{n&&r()
}
,a=setInterval(r,t)
;for(let e
 of uv)addEventListener(e,i);
return()=>{clearInterval(a);
for(let e
 of uv)removeEventListener(e,i)
}}
var mv=[`waiting`,`answered`,`filing`,`finished`]
;function hv({phase:e,since:t}){return e===`done`?`finished`:e===`wrap-up`?`filing`:t||e===`taking`?`waiting`:`answered`}
var gv={waiting:(e,t)=>_v(e.since??`~`,t.since??`~`),answered:(e,t)=>_v(t.last?.at??``,e.last?.at??``),filing:(e,t)=>_v(e.last?.at??``,t.last?.at??``),finished:(e,t)=>_v(t.doneAt,e.doneAt)}
,_v=(e,t)=>e<t?-1:+(e>t)
;function ey(e){let t=t=>e.filter(({facts:e})=>hv(e)===t).sort((e,n)=>gv[t](e.facts,n.facts)).map(({session:e})=>e)
;return{waiting:t(`waiting`),answered:t(`answered`),filing:t(`filing`),finished:t(`finished`)}}
function ty(e){let t
;return U(()=>{let n=e()
;return t=t&&mv.every(e=>String(n[e])===String(t?.[e]))&&t?t:n})}
function ny(e,t){let n=new Set(mv.flatMap(e=>t[e]))
,r=new Set(mv.flatMap(t=>e[t]))
,i=i=>[...e[i].filter(e=>n.has(e)),...t[i].filter(e=>!r.has(e))]
;return{waiting:i(`waiting`),answered:i(`answered`),filing:i(`filing`),finished:i(`finished`)}}
function ry({desk:e,one:t,brief:n}){let{last:r,since:i,phase:a,customer:o,invitedAs:s,channel:l}=t.facts.value
,{value:u}=t.unread
,{name:f}=t
,p=t.model.typists.value.has(o)
,m=r?.by===t.facts.value.customer
,h=I(()=>r?m?rc(r):ns(r.text):``,[r,m])
,g=e.chosen.value===t.session||a===`done`?``:t.unsent
,_=g||(p?J(`line.writes`):a===`taking`?J(`line.taking`):h)
,v=d(`span`,{class:`last cut ${p?`writes`:``}`,dir:`auto`,children:[g&&d(`b`,{class:`draft`,children:[J(`line.draft`),` `]}),_]})
,y=tl(t.facts.value)
;return d(dm,{desk:e,session:t.session,name:f,channel:l,class:`${n?`brief`:``} ${u?`unread`:``}`,wait:i&&!n?{since:i,isOverdue:y}:null,time:r&&c(r.at),badges:d(z,{children:[u>0&&d(`span`,{class:`count`,children:[u,d(`span`,{class:`unseen`,children:[` `,J(`line.unread`,{count:u})]})]}),d(fa,{channel:l,bare:!0}),y&&d(`span`,{class:`overdue`,children:J(`line.overdue`)}),s&&d(`span`,{class:`invited ${s}`,children:J(`invite.${s}`)}),n&&v]}),children:!n&&v})}
function iy({title:e,class:t,children:n}){return n.length===0?null:d(`section`,{class:t,"aria-label":e,children:[d(`h2`,{children:[d(`b`,{children:e}),` `,n.length]}),d(`ul`,{children:n})]})}
var ay=[`waiting`,`answered`,`filing`]
,oy=8e3
;function sy(e){let n=N(!1)
,r=t(e.order.peek())
,i=t(void 0)
,{value:a}=e.order
;r.current=n.value?ny(r.current,a):a;
let o=()=>{clearTimeout(i.current),n.value=!1
}
,s=()=>{clearTimeout(i.current),i.current=setTimeout(o,oy),n.value=!0
}
;W(()=>o,[]);
let c={onPointerMove:s,onPointerLeave:o,onFocusIn:s,onFocusOut:o}
;return{order:r.current,handlers:c}}
var cy=(e,t)=>t.flatMap(t=>e.conversations.value.get(t)??[])
;function ly({session:e,name:t,facts:n}){let{service:r,queue:i,channel:a,assigned:o,tags:s,overdue:c,phase:l}=n.value
,u=l===`done`?`closed`:l===`wrap-up`?`wrap_up`:`active`
;return{...hp,session:e,nick:t,service:r,queue:i,status:u,channel:a||null,agent:o||null,tags:[...s],overdue:!!c}}
function uy({desk:e,part:t,chats:n}){return d(iy,{class:t,title:J(`list.${t}`),children:n.map(n=>d(ry,{desk:e,one:n,brief:t!==`waiting`},n.session))})}
function dy({desk:e,calm:{order:t,handlers:n}}){let r=ay.flatMap(n=>cy(e,t[n])).map(ly)
;return cn(()=>{e.lists.liveRows.value=r
}),d(`div`,{class:`live-chats`,...n,children:ay.map(n=>d(uy,{desk:e,part:n,chats:cy(e,t[n])},n))})}
var fy=H(async()=>(await O(async()=>{let{default:e}=await import(`./review-Review.js`)
;return{default:e}},__vite__mapDeps([31,1,2,32]),import.meta.url)).default)
,py=50
;function my(e,{agent:t=``,queue:n=``}){return{mine:[{view:e,agent:t}],team:[{view:`waiting`,queue:n},{view:`unattended`,queue:n}],open:[{view:e,agent:t,queue:n}],snoozed:[{view:`parked`,agent:t}],follow_up:[{view:e}]}[e]}
function hy(e,t,n){let r=my(t,i.value)
,a=I(()=>n?e.lists.mine:new sv(r),[JSON.stringify(r)])
,o=S(()=>_d(e)[t]).value
,s=()=>n||e.bulk.selected.peek().length>0||void a.load()
;return W(()=>(a.load(),n?void 0:()=>a.cancel()),[a,n||e.lists.revision.value]),W(()=>{let e=t===`follow_up`||!o||a.entries.peek().length===0
;a.data.peek()&&(fv()||e&&!document.hidden)&&s()
},[o]),W(()=>pv(s,cv),[a]),a}
function gy({desk:e,view:n,calm:{order:r,handlers:a}}){let{value:o}=i
,s=n===`mine`&&(o.agent??e.agent)===e.agent
,c=hy(e,n,s)
,l=function(e){let n=t(void 0)
,{value:r}=e.lists.assigned
;return n.current=[...r,n.current].find(t=>t?.mentioned&&t.session===e.chosen.value),n.current?[n.current,...r]:r}(e)
,u=N(py)
,f=e=>om(e,o)
,p=n===`open`&&G.value?e.board.value:null
,m=p?nm(p).filter(f):[]
,h=[...m.slice(0,u.value),...s?l:c.entries.value]
,g=ay.flatMap(e=>r[e])
,_=lm(function(e,n){let r=t(n)
,i=[...n]
;return r.current.forEach((t,n)=>{e.bulk.selected.value.includes(t.session)&&!e.isActive(t.session)&&!i.some(({session:e})=>e===t.session)&&i.splice(n,0,t)
}),r.current=i,i}(e,h).filter(e=>f(e)&&!g.includes(e.session)),s)
,v=_.flatMap(([,e])=>e)
,y=cy(e,s?r.finished:[]).filter(e=>f(ly(e))&&!v.some(({session:t})=>t===e.session))
,b=[...v,...y.map(ly)]
;cn(()=>{e.lists.viewRows.value=b
});
let x=(s||!!p)&&cy(e,g).some(e=>f(ly(e)))
,S=m.length>u.value||c.data.value?.some(({cursor:e})=>e)
,C=()=>{u.value+=py,c.showMore()
}
;return d(`div`,{class:`scroll`,...a,children:[_.map(([t,n])=>d(iy,{class:`entries`,title:Q(`group.${t}`),children:n.map(t=>d(hm,{desk:e,entry:t},t.session))},t)),S&&d(M,{bare:!0,small:!0,class:`more`,onClick:C,children:Q(`more`)}),d(uy,{desk:e,part:`finished`,chats:y}),d(_y,{listing:c,view:n,isEmpty:b.length===0&&!S&&!x,omitted:p?p.more.waiting+p.more.open:0}),n===`follow_up`&&d(fy,{})]})}
function _y({listing:t,view:n,isEmpty:r,omitted:a}){let[o,s]=[t.data.value,t.problem.value]
;if(s)return d(pi,{text:e()?sn(s):``});let c=[r&&Q(o?am(i.value)?`empty.filtered`:`empty.${n}`:`loading`),o?.some(({partial:e})=>e)&&Q(`partial`),a>0&&Q(`omitted`,{count:a})]
;return d(`p`,{class:`remarks`,"aria-live":`polite`,children:c.filter(Boolean).join(` `)})}
var e2=[`late`,`overdue`,`waiting`,`active`,`wrap_up`,`open`]
;function t2(){let{queues:e=[],services:t=[],channels:n=[],agents:r=[],units:i=[]}=A.value??{}
,a=$.value!==`mine`||G.value
;return{state:e2.map(e=>({value:e,label:Q(`status.${e}`,{time:fr(hr.value)})})),queue:e.map(({queue:e})=>({value:e,label:P(e)})),service:t.map(({service:e})=>({value:e,label:dt(e)})),channel:[{value:`web`,label:Q(`filter.web`)},...n.map(({channel:e})=>({value:e,label:se(e)}))],agent:a?r.map(e=>({value:e.agent,label:ui(e)})):[],unit:i.map(({unit:e,title:t})=>({value:e,label:t||e}))}}
function n2(){let[e,t]=[i.value,t2()]
,n=e.text??``
,r=()=>j({...dd(`all`),q:n.trim()},{step:!0})
;return d(z,{children:[d(`div`,{class:`find`,role:`search`,children:[d(on,{}),d(`input`,{type:`search`,dir:`auto`,"aria-label":Q(`search`),placeholder:Q(`search`),value:n,onInput:({currentTarget:e})=>j({text:e.value}),onKeyDown:e=>e.key===`Enter`&&!e.isComposing&&r()}),d(m,{label:Q(`filter`),icon:sr,class:`bare`,form:!0,lazy:!0,children:d(`form`,{children:im.filter(e=>t[e].length>1).map(n=>n===`agent`&&_e.value?d(pn,{label:Q(`filter.agent`),choices:t.agent,chosen:s(e[n]??``),onChange:e=>j({agent:e})},n):d(p,{label:Q(`filter.${n}`),emptyLabel:Q(`filter.any`),choices:t[n],value:e[n]??``,onChange:({currentTarget:e})=>j({[n]:e.value})},n))})})]}),d(`div`,{class:`chips`,children:[im.filter(t=>e[t]).map(n=>{let r=t[n].find(({value:t})=>t===e[n])?.label??(n===`agent`?s:String)(e[n]??``)
;return d(`button`,{type:`button`,class:`chip`,"aria-label":Q(`filter.remove`,{label:r}),onClick:()=>j({[n]:``}),children:[r,d(q,{size:`small`})]},n)}),n!==``&&d(M,{small:!0,icon:on,onClick:r,children:Q(`search.all`)})]})]})}
function r2({desk:e,onCommands:t}){let n=$.value===`contacts`?`mine`:$.value
;cn(()=>e.bulk.clear(),[n]);
let{value:r}=e.offers
,i=sy(e)
;return d(`aside`,{class:`lines`,"aria-label":J(`list.title`),children:[d(`h1`,{class:`unseen`,children:J(`list.title`)}),d(e0,{desk:e,onCommands:t}),d(`p`,{class:`unseen`,role:`alert`,children:r[0]&&mc(r[0],`notify.offer`)}),d(i2,{desk:e}),d(ef,{desk:e}),d(t0,{desk:e}),d(a2,{desk:e}),d(`ul`,{class:`offers`,"aria-label":J(`offer.title`),children:r.map((t,n)=>d(hc,{offer:t,rings:n===0,onAccept:()=>e.accept(t),onDecline:()=>e.decline(t)},t.reservation))}),d(dy,{desk:e,calm:i}),n===`all`?d(op,{desk:e}):d(z,{children:[d(n2,{}),d(gy,{desk:e,view:n,calm:i},n)]}),d(tp,{desk:e})]})}
function i2({desk:e}){let t=[...e.held.value.filter(({facts:e})=>tl(e.value)).map(({name:e})=>J(`sheet.overdue`,{name:K(e)})),...e.lists.unread.value.map(({nick:e,session:t})=>J(`notify.reply`,{name:K(k(e,t))}))]
;return d(`p`,{class:`unseen`,"aria-live":`assertive`,children:t.join(` `)})}
function a2({desk:e}){let t=({model:e})=>e.outbox.value.some(({state:e,frame:t})=>e===`refused`&&t.kind!==`read`)||e.files?.uploads.value.some(({error:e})=>e)
,n=[...e.conversations.value.values()].filter(n=>!n.isHeld&&n!==e.current.value&&t(n))
;return d(`div`,{class:`rejected`,"aria-live":`assertive`,children:n.map(({session:t,name:n})=>d(M,{small:!0,icon:a,onClick:()=>e.choose(t),children:d(`span`,{class:`cut`,children:J(`list.rejected`,{name:K(n)})})},t))})}
var o2=2
,s2=({frame:e})=>e.op===`send`||e.op===`note`
;function c2({desk:e}){let{value:t}=e.own
,n=t?.load??t?.busy??0
,r=t?.work?.map(({work:e,weight:t})=>`${K(e)} (${t})`).join(`, `)
,i=[...e.conversations.value.values()].reduce((e,{model:t})=>e+t.outbox.value.filter(s2).length,0)
,a=[...e.board.value?.queues??[]].sort((e,t)=>t.waiting-e.waiting).slice(0,o2)
;return d(z,{children:[t&&d(`span`,{children:[d(`b`,{children:n}),` `,J(n===t.busy?`status.room`:`status.load`,{capacity:t.capacity??0})]}),r&&d(`span`,{class:`cut`,children:J(`status.external`,{names:r})}),a.map(({queue:e,waiting:t,longest_since:n})=>d(`span`,{children:[P(e),`:`,` `,t?J(`status.line`,{count:t,time:n?an(mr(n)):``}):J(`status.nobody`)]},e)),!ii.value&&d(z,{children:[i>0&&d(`span`,{children:J(`status.unsent`,{count:i})}),d(`button`,{type:`button`,class:`keys`,onClick:()=>e.socket.probe(),children:J(`status.try`)})]}),ou.value&&rd.value!==`off`&&d(`span`,{class:`mute`,children:J(`status.mute`)})]})}
function l2({desk:e}){let t=e.own.value?.state===`ready`
,n=e.lists.listed.value.length>0||Object.values(_d(e)).some(Boolean)
,r=e.board.value?.queues.reduce((e,{waiting:t})=>e+t,0)
,[i]=e.offers.value
;return i?d(`section`,{class:`sheet wide`,"aria-label":J(`empty.title`),children:d(`div`,{class:`empty`,children:[d(d2,{}),d(`h2`,{children:mc(i,`title.offer`)}),d(`p`,{children:J(`empty.offer`,{key:Y(`accept`)})})]})}):d(`section`,{class:`sheet wide`,"aria-label":J(`empty.title`),children:d(`div`,{class:`empty`,children:[d(d2,{}),d(`h2`,{children:r?J(`empty.queued`,{count:r}):J(n||r===void 0?`empty.some`:`empty.nobody`)}),d(`p`,{children:J(t?`empty.ready`:`empty.notReady`)}),!t&&e.own.value&&d(M,{primary:!0,onClick:()=>{id(),e.go(`ready`)
},children:J(`own.go`)})]})})}
function u2({desk:e,session:t}){let{value:n}=e.visits.reading
,r=n?.problem.value
,i=e.lists.entryOf(t)
,a=i?.readable===!1
,o=r?.code===`session_erased`?`erased`:`gone`
,s=i?k(i.nick,t):Q(`conversation`)
;return d(`section`,{class:`sheet wide`,"aria-label":s,children:[d(`header`,{children:[d(hg,{desk:e}),d(`h2`,{class:`cut`,dir:`auto`,children:s})]}),d(`div`,{class:`empty`,children:[d(`p`,{role:`status`,children:Q(a?`unreadable`:r||!n?o:`loading`)}),a&&d(M,{primary:!0,disabled:e.pulling.value.has(t),onClick:()=>void e.pull(t),children:Q(`take`)})]})]})}
var d2=()=>d(`svg`,{class:`kelp`,viewBox:`0 0 320 190`,width:`320`,height:`190`,"aria-hidden":`true`,children:[d(`path`,{class:`sea`,d:`M20 20c20 0 20 5 40 5s20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5`}),d(`path`,{class:`leaf`,d:`M159 121Q154 110 142 105Q148 117 159 121zM161 109Q172 109 182 98Q168 99 161 109zM163 96Q158 85 145 79Q151 92 163 96zM165 82Q177 81 186 70Q172 72 165 82zM165 67Q159 57 146 53Q154 65 165 67zM164 51Q175 48 182 35Q169 40 164 51zM161 33Q163 22 155 11Q154 25 161 33zM135 127Q126 122 116 127Q126 132 135 127zM125 111Q133 105 134 93Q125 100 125 111zM118 93Q111 85 99 85Q107 94 118 93zM115 73Q126 72 131 61Q120 64 115 73zM117 53Q124 45 121 34Q114 43 117 53zM186 128Q188 119 180 110Q178 122 186 128zM194 114Q204 117 214 109Q202 107 194 114zM199 97Q196 87 185 82Q189 94 199 97zM201 79Q211 78 216 67Q205 70 201 79zM198 60Q202 51 195 42Q192 53 198 60z`}),d(`path`,{class:`rock`,d:`M108 186c-3-15 18-26 50-26 34 0 57 10 54 26z`}),d(`path`,{class:`stem`,d:`M160 150C150 118 176 86 160 30M160 150C128 128 108 92 118 50M160 150C196 130 206 96 198 58`}),d(`path`,{class:`stem`,d:`M160 150C156 160 136 156 126 172M160 150C160 162 148 162 145 178M160 150C164 160 184 156 194 172M160 150C160 162 172 162 175 178M160 150C161 162 159 168 160 180`})]})
,f2=5e3
,p2=L(!1)
,m2=U(()=>!_e.value||p2.value||$.value===`open`||$.value===`all`)
,h2=!1
;function g2(e){h2=e.send({op:`follow`,what:`board`})
}
var _2=e=>m2.subscribe(()=>e4(e))
;function e4(e){h2||e.state.peek()!==`connected`||e.send({op:`follow`,what:`board`,parts:m2.peek()?[`queues`,`waiting`,`open`]:[`queues`]})
}
var t4
;async function n4(){let{services:e,revision:t}=A.peek()??{}
;if(!e?.some(r)||t&&t===t4)return;let n=await F(`GET /v1/workbins`,{query:_e.peek()?{agents:`none`}:{}}).catch(()=>null)
;n&&([gt.value,t4]=[n.workbins,t])
}
async function r4({socket:e,lists:t,board:n}){h2=!1;
let r=_e.peek()&&n.peek()!==null
;r&&(e4(e),await ra(Math.random()*f2),e.state.peek()!==`connected`)||(await aa(),r||e4(e),await n4(),t.refresh(r?[0]:void 0))
}
function i4(e,t){let n=new Set([...A.peek()?.queues??[],...e.peek()?.queues??[]].map(({queue:e})=>e))
;t.queues.some(({queue:e})=>!n.has(e))&&aa(),e.value=t
}
var a4=({session:e},t)=>({path:{session:e},body:{id:fi(),...t}})
,o4=async e=>(await B(`POST /v1/sessions/{session}/pull`,a4(e,e.agent?{from:e.agent}:{})),Q(`done.taken`))
;async function s4({session:e,status:t,agent:n,readable:r}){if(!r||t===`follow_up`)return;let i=await F(`GET /v1/inbox/{session}`,{path:{session:e}})
;if((i.status===`active`||i.inbox&&i.agent)&&i.agent!==n)throw new c4(Q(`failed.taken`,{name:K(s(i.agent??``))}));if(t===`parked`&&(i.status===`waiting`||i.status===`open`))throw new c4(Q(`failed.woken`))}
var c4=class extends Error{}
;async function l4(e,t,n){let r=n?{due:new Date(ci.now()+n).toISOString()}:null
,i=e.status===`parked`?await t3(e):r
;if(!i)return!1;try{return await B(`POST /v1/sessions/{session}/park`,a4(e,{...i,workbin:`agent:${t}`})),!0}catch(e){if(e instanceof cr&&e.code===`not_async`)return!1;throw e}}
var u4=({target:e,label:t},n)=>async r=>{let i=K(t)
;return await s4(r),`agent`in e&&!r.inbox&&await l4(r,e.agent,n)?Q(`done.moved`,{name:i}):(await B(`POST /v1/sessions/{session}/transfer`,a4(r,e)),Q(`agent`in e?r.inbox?`done.assigned`:`done.offered`:`done.transferred`,{name:i}))}
,d4=e=>async t=>(await B(`POST /v1/sessions/{session}/tags`,a4(t,{add:[e]})),Q(`done.tagged`,{name:ti(e)}))
;async function f4(e,t){await s4(e);
let n=!!e.inbox&&h()
;return await B(`POST /v1/sessions/{session}/conclude`,a4(e,{...t,...n&&{undoable:n}})),n}
var p4=e=>async t=>t.status===`follow_up`?(await B(`POST /v1/follow-ups/{session}/dismiss`,{path:{session:t.session}}),Q(`done.dismissed`)):await f4(t,e?{disposition:e}:{})?{text:Q(`done.closed`)}:Q((await e3(t).catch(()=>null))?.state===`online`?`done.left`:`done.closed`)
,m4=async e=>e.status===`follow_up`?p4(``)(e):await f4(e,{spam:!0})?{text:Q(`done.spam`)}:Q(`done.spam`)
,h4=async e=>(await B(`POST /v1/sessions/{session}/pull`,a4(e,{})),Q(`done.undone`))
,g4=async({session:e})=>(await B(`POST /v1/records/{session}/reopen`,{path:{session:e},header:{"Idempotency-Key":fi()},body:{}}),Q(`done.undone`))
,_4=e=>async({session:t})=>e(await F(`GET /v1/inbox/{session}`,{path:{session:t}}))
,e3=({session:e})=>F(`GET /v1/sessions/{session}`,{path:{session:e}})
;async function t3(e){let{seq:t}=await e3(e)
,{parked:n}=await F(`GET /v1/records/{session}`,{path:{session:e.session}})
;return n&&Date.parse(n.due)>ci.now()?{after:t,due:n.due,on_due:n.on_due}:null}
function n3(e){let{code:t}=e
;return t===`not_assigned`||t===`not_in_session`?Q(`failed.notYours`):t===`session_closed`||t===`session_stopped`?Q(`failed.ended`):t===`no_target`?Q(`failed.target`):lr(e)}
var r3=class{constructor(){this.selected=L([]),this.results=L([]),this.total=L(0)
}
get isRunning(){return this.results.value.length<this.total.value}
clear(){this.selected.value=[],this.isRunning||(this.total.value=0)
}
select(e,t){let n=this.selected.value.filter(t=>!e.includes(t))
;this.selected.value=t?[...n,...e]:n
}
async run(e,t){this.results.value=[],this.total.value=e.length;
for(let n
 of e){let e=await t(n).then(e=>typeof e==`string`?{entry:n,isDone:!0,text:e}:{entry:n,isDone:!0,...e,remedy:`undo`},e=>({entry:n,isDone:!1,remedy:e instanceof cr&&e.code===`already_closed`?`reopen`:void 0,text:e instanceof c4?e.message:sn(e,n3)}))
;this.results.value=[...this.results.value,e],e.isDone&&this.select([n.session],!1)
}}
}
,i3=30
,a3=3e3
,o3=5
,s3=[`created`,`message`,`message_edited`,`message_deleted`,`attachment_pending`,`attachment_failed`,`delivery_recorded`,`delivery_status`,`resend_requested`,`queued`,`assigned`,`left`]
,c3=e=>e.type===`notice`?e.kind===`file`||e.kind===`url`:s3.includes(e.type)
,l3=class{constructor(e){this.since=L(null),this.isOutdated=!1,this.isReading=!1,this.read=e
}
async refresh(){if(this.isOutdated=!0,!this.isReading){this.isReading=!0;
for(let e=0
;this.isOutdated&&e<=o3;){await new Promise(t=>setTimeout(t,e?a3:i3)),this.isOutdated=!1;
try{this.since.value=await this.read(),e=0
}catch{this.isOutdated=!0,e+=1
}}this.isReading=!1
}}
}
,u3=async e=>(await F(`GET /v1/sessions/{session}`,{path:{session:e}})).waiting_since??null
,d3=[`inbox_changed`,`completing`,`completion_canceled`,`closed`,`parked`,`tags_changed`,`transferred`]
,f3=class{constructor(e,t,n){this.to=L(`all`),this.fresh=L(void 0),this.past=L(null),this.dialog=L(null),this.pinned=L(0),this.reportedSeen=0,this.seen=L(0),this.next=_c,this.session=e,this.store=t.store,this.agent=t.agent,this.source=L(n);
let r=ci.now()
,i=()=>n!==`record`&&!this.next.inbox&&!this.next.isClosed
,a=()=>t.conversations?.peek().has(e)??!0
,o=new l3(async()=>i()&&a()?(t.waitingSince??u3)(e):null)
,s=a=>{n!==`record`&&Date.parse(a.at)>=r&&(d3.includes(a.type)&&t.lists?.refresh(),this.next.phase===`open`||this.next.phase===`wrap-up`)&&(this.source.value=`own`),ut(a)&&t.rechecks?.soon(e);
let s=a.type===`message_redacted`&&a.field?this.model.eventList:[a]
;this.next=s.reduce((e,n)=>al(e,n,t.agent),this.next),i()&&c3(a)&&o.refresh()
}
;this.model=n===`record`?ps(e,{onEvent:s}):t.socket.open(e,{serverStarts:n===`assigned`,onEvent:s});
let c=U(()=>this.model.events.value.length?this.next:_c)
;this.facts=U(()=>n===`record`?{...c.value,phase:`reading`,isClosed:!0}:il(rl(c.value,this.source.value===`visit`),o.since.value)),T(()=>{if(this.facts.value.phase===`done`)for(let e
 of[`finish`,`result`,`park`])this.draft(e).value=``
}),this.unread=U(()=>this.news().length)
}
get name(){let{nick:e,contact:t}=this.facts.value
;return k(me(e)||t.name,this.session)}
get isHeld(){let{inbox:e,phase:t}=this.facts.value
;return!e&&t!==`reading`}
get through(){let{value:e}=this.facts
;return nl(e)&&(!e.inbox||e.inbox.assignee===this.agent)?this.session:``}
get hasPendingWrites(){return this.model.outbox.value.some(({frame:e})=>e.kind!==`read`)||!!this.model.files?.uploads.value.length}
draft(e){return or(this.store,`session.${this.session}.draft.${e}`)}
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
get hasModel(){return st(this.facts.value.service)?.assist_model===!0}
get canPark(){let{value:e}=this.facts
,t=st(e.service)
;return X(e)&&!!(e.inbox||t?.async||t?.leave_message&&e.data[`system.deferred`])}
park(e={}){this.request({op:`park`,after:this.lastShown,...e})
}
complete({after:e=this.lastShown,with_reply:t,...n}={}){let r=h()&&{undoable:!0,...t&&{with_reply:t}}
,i=this.facts.peek().inbox&&{after:e,...r}
;this.request({op:`conclude`,...i,...n})
}
async readLateEvents(){for(let e
 of await hs(this.session))e.seq>this.lastShown&&this.model.receive({event:e});
this.model.flush()
}
afterSending(e,t,n){let r=this.model.thread.outbox.find(({frame:t})=>t.id===e)
,i=T(()=>{this.model.outbox.value;
let a=this.model.files?.uploads.value??[]
,o=this.model.thread.outbox.find(({frame:t})=>t.id===e)
,s=!o&&!r?.tried||o?.state===`refused`||a.some(({error:e})=>e)
;!s&&(o||a.length>0)||queueMicrotask(()=>{i(),s||this.model.thread.outbox.some(({frame:e,state:n})=>e.op===t&&n!==`refused`)||(t===`park`?this.park({after:n}):this.complete({after:n,with_reply:!0}))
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
;return!(e?.unread&&e.assignee===this.agent&&!n||t)||r<=this.reportedSeen?!1:(await F(`POST /v1/sessions/{session}/seen`,{path:{session:this.session},body:{id:fi(),after:r}}),this.reportedSeen=r,!0)}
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
,p3=[200,1500]
,m3=3e4
,h3=4
,g3=class{constructor(e){this.mine=new sv([{view:`mine`}],h3),this.assigned=U(()=>this.mine.entries.value.filter(e=>!this.desk.isActive(e.session)&&(e.mentioned||!gp(e)))),this.unread=U(()=>this.assigned.value.filter(e=>_p(e,this.desk.agent))),this.liveRows=L([]),this.viewRows=L([]),this.listed=U(()=>{let e=new Set(this.liveRows.value.map(({session:e})=>e))
;return[...this.liveRows.value,...this.viewRows.value.filter(({session:t})=>!e.has(t))]}),this.revision=L(0),this.refreshes=[],this.chosenRow=0,this.desk=e
}
start(){let e=pv(()=>void this.mine.load(),m3)
,t=this.desk.chosen.subscribe(e=>{let t=this.listed.peek().findIndex(({session:t})=>t===e)
;this.chosenRow=Math.max(0,t)
})
;return()=>{e(),t();
for(let e
 of this.refreshes)clearTimeout(e);
this.mine.cancel()
}}
refresh(e=p3){if(this.desk.only)return;for(let e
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
,_3=2e3
,e6=class{constructor(){this.all=L([]),this.told=new Set
}
add(e){this.told.add(e.reservation);
let t=this.all.value.find(({reservation:t})=>t===e.reservation)
,n=[...this.without(e.reservation),{...e,heard:t?.heard??ci.now()}]
;this.all.value=n.sort((e,t)=>Date.parse(e.deadline)-Date.parse(t.deadline)),setTimeout(()=>this.end(e.reservation),Date.parse(e.deadline)-ci.now()+_3)
}
end(e){this.all.value.some(t=>t.reservation===e)&&(this.all.value=this.without(e))
}
proveAgain(){this.told=new Set,setTimeout(()=>{this.all.value=this.all.value.filter(({reservation:e})=>this.told.has(e))
},_3)
}
without(e){return this.all.value.filter(t=>t.reservation!==e)}
}
,t6=300
;function n6(e){return T(()=>{let{value:t}=e.current
;if(!t||!eu.value||e.socket.state.value!==`connected`)return;t.model.events.value;
let n=setTimeout(async()=>{t.look(),await t.markSeen().catch(()=>!1)&&e.lists.refresh()
},t6)
;return()=>clearTimeout(n)})}
var r6=500
,i6=20
,a6=6e4
,o6=6e5
;async function s6(e){let t={session:e.session}
;try{for(let n=0
,r=0
;n<i6;n+=1){let{events:n,more:i,next:a}=await F(`GET /v1/sessions/{session}/events`,{path:t,query:{from:r,limit:r6,wait:0}})
;if(e instanceof E&&e.showStored(n.filter(e=>`masked`in e)),!i)break;r=a
}return!1}catch(e){return ot(e)}}
var c6=class{constructor(e){this.allAt=Date.now(),this.desk=e
}
start(){return pv(()=>{this.allFinished(),ct()
},o6)}
async now(e){let t=this.desk.conversations.peek().get(e)
;t&&t.source.peek()!==`record`&&!nl(t.facts.peek())&&await s6(t.model)&&b(e)
}
soon(e){setTimeout(()=>void this.now(e),ia)
}
allFinished(){if(!(Date.now()-this.allAt<a6)){this.allAt=Date.now();
for(let e
 of this.desk.order.peek().finished)this.now(e)
}}
}
,l6=6048e5
,u6=3e4
;function d6(e,t){setTimeout(()=>{let n=e.get(`seen`)??{}
,r=Date.now()
;for(let e
 of t())n[e]=r;
for(let t
 of e.keys(`session.`)){let i=t.split(`.`)[1]??``
;n[i]??=r,r-n[i]>l6&&e.remove(t)
}let i=new Set(e.keys(`session.`).map(e=>e.split(`.`)[1]))
;e.set(`seen`,Object.fromEntries(Object.entries(n).filter(([e])=>i.has(e))))
},u6)
}
var f6=3e3
,p6=class{constructor(e){this.reading=L(null),this.released=new Set,this.idle=new Set,this.desk=e
}
start(){let{desk:e}=this
;for(let t
 of e.store.keys(`session.`)){let[,n,r]=t.split(`.`)
;n&&r===`out`&&e.open(n,`visit`)
}let t=setInterval(()=>this.releaseIdle(),f6)
,n=e.chosen.subscribe(()=>this.load())
;return()=>{clearInterval(t),n(),this.reading.peek()?.cancel()
}}
load(){let{desk:e}=this
,t=e.chosen.peek()??``
,n=e.conversations.peek().get(t)?.source.peek()
,r=t&&(n?n===`record`:e.lists.entryOf(t)?.readable!==!1)
;this.reading.peek()?.cancel(),this.reading.value=r?new li(()=>this.read(t)):null,this.reading.peek()?.load()
}
async read(e){let{desk:t}=this
,n=await F(`GET /v1/inbox/{session}`,{path:{session:e}}).catch(t=>{if(t instanceof cr&&t.retryable)throw t;ot(t)&&b(e)
})
;t.chosen.peek()!==e||t.only&&!n?.inbox||(n&&n.status!==`closed`&&n.status!==`follow_up`?t.open(e,`visit`):this.showRecord(e,await hs(e)))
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
,m6=10
,h6=3e3
,g6=class{constructor(e,t=null){this.conversations=L(new Map),this.own=L(null),this.wanted=L(null),this.board=L(null),this.trouble=L(``),this.chosen=U(()=>this.only??i.value.open?.toLowerCase()??null),this.current=U(()=>$.value===`contacts`?null:this.conversations.value.get(this.chosen.value??``)??null),this.held=U(()=>[...this.conversations.value.values()].filter(({isHeld:e})=>e)),this.offered=new e6,this.offers=this.offered.all,this.lists=new g3(this),this.bulk=new r3,this.visits=new p6(this),this.newMessage=L(null),this.pulling=L(new Set),this.since=Date.now(),this.rechecks=new c6(this),this.ends=[],this.chosenFrom=!1,this.only=t,this.agent=e.agent,this.store=new _r(`localStorage`,`holdfast.desk.${e.agent}.`),this.tab=new _r(`sessionStorage`,`holdfast.desk.${e.agent}.`),this.socket=new ge(e,{store:this.store,onFrame:e=>this.receive(e),onConnect:()=>this.onConnect()}),this.order=ty(()=>ey(this.held.value.map(({session:e,facts:t})=>({session:e,facts:t.value}))));
for(let e
 of this.tab.get(`finished`)??[])this.open(e,`own`);
this.ends.push(T(()=>this.keepFinished(this.order.value.finished)),n6(this),_(e=>this.closeErased(e)),eu.subscribe(e=>void(e&&this.rechecks.allFinished())),T(()=>{eu.value&&y(()=>this.current.value?.unread.value&&this.current.value.open())
}))
}
start(){this.ends.push(this.visits.start(),this.rechecks.start(),_2(this.socket)),this.socket.start(),this.only||this.ends.push(this.lists.start()),this.ends.push(this.chosen.subscribe(e=>void(e&&aa()))),d6(this.store,()=>this.conversations.value.keys())
}
stop(){for(let e
 of this.ends)e();
this.socket.stop()
}
time(){return ci.now()}
get isSettled(){return Date.now()-this.since>h6}
get isServing(){let{value:e}=this.own
;return e?.state!==`not_ready`||e.busy>0||this.wanted.value===`ready`}
get wantsToWrite(){return this.chosenFrom!==!1&&(this.chosenFrom===nu||document.activeElement===document.body)}
choose(e,t=!0){this.chosenFrom=t&&!ud()&&nu;
let n=this.current.peek()
;ae(()=>{let n={open:e??``,...t&&{item:``},...t&&$.peek()===`contacts`&&{view:``}}
;this.only||j(n,{step:t&&e!==this.chosen.peek()}),this.current.value?.open()
}),n&&n.session!==e&&this.closeIfParked(n),e&&t&&this.rechecks.now(e)
}
isActive(e){let t=this.conversations.value.get(e)
;return!!t?.isHeld&&nl(t.facts.value)}
async pull(e,t){if(this.pulling.value.has(e))return;this.pulling.value=new Set(this.pulling.value).add(e);
let n=this.chosen.peek()
;try{await B(`POST /v1/sessions/{session}/pull`,{path:{session:e},body:{id:fi(),...t&&{from:t}}}),this.showAssigned(e,n)
}catch(e){this.trouble.value=sn(e)
}finally{this.pulling.value=new Set([...this.pulling.value].filter(t=>t!==e)),this.lists.refresh()
}}
showAssigned(e,t=this.chosen.peek()){this.open(e,`own`),t===this.chosen.peek()&&this.choose(e),this.lists.refresh()
}
chooseLiveChat(e=mv.flatMap(e=>this.order.value[e])[0]){e&&!this.chosen.value&&$.value===`mine`&&!ud()&&this.choose(e,!1)
}
accept({reservation:e,session:t}){this.offered.end(e);
let{model:n}=this.open(t,`assigned`)
;this.choose(t),n.thread.post({op:`accept`,reservation:e,id:`accept-${e}`})
}
decline({reservation:e,session:t}){this.socket.send({op:`decline`,session:t,reservation:e,id:`decline-${e}`})&&this.offered.end(e)
}
async go(e,t=``){let n={id:fi(),state:e,...t?{reason:t}:{}}
;this.wanted.value=e;
try{await B(`POST /v1/agents/me/state`,{body:n})
}catch(e){e instanceof cr&&(this.trouble.value=lr(e.details))
}finally{this.wanted.value=null
}}
close(e,t=!1){let n=new Map(this.conversations.value)
;n.get(e)?.source.peek()===`record`&&n.get(e)?.model.dispose(),n.delete(e),ae(()=>{this.conversations.value=n,this.chosen.value!==e||t||(this.choose(null,!1),this.chooseLiveChat())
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
let r=new f3(e,this,t)
;return this.conversations.value=new Map(this.conversations.value).set(e,r),t===`assigned`&&this.watchRefusal(r),r}
watchRefusal({session:e,model:t}){let n=T(()=>{let r=t.outbox.value.find(({frame:e,state:t})=>e.op===`accept`&&t===`refused`)
;(t.events.value.length!==0||r)&&queueMicrotask(()=>{n(),r&&(this.trouble.value=lr(r.refusal??{}),t.withdraw(r),t.events.value.length===0&&this.close(e))
})
})
}
onConnect(){this.since=Date.now(),this.offered.proveAgain(),r4(this);
let e=new Set(this.conversations.value.keys())
;setTimeout(()=>this.settle(e),h6)
}
settle(e){if(this.socket.state.value===`connected`){for(let{session:t,model:n}
of this.held.value)e.has(t)&&n.thread.seq===0&&n.thread.outbox.length===0&&this.close(t);
this.chooseLiveChat()
}}
receive(e){if((e.alert||e.agent&&e.agent.busy!==this.own.value?.busy)&&this.lists.refresh(),e.offer)this.offered.add(e.offer);
else if(e.offer_ended)this.offered.end(e.offer_ended.reservation);
else if(e.agent)this.own.value=e.agent;
else if(e.board)i4(this.board,e.board);
else if(e.refused?.field===`parts`)g2(this.socket);
else if(e.event&&e.session){if(this.visits.released.has(e.session)&&e.event.seq>1)return;let t=this.open(e.session,`assigned`)
;this.chooseLiveChat(e.session),t.model.receive(e)
}}
keepFinished(e){this.tab.set(`finished`,e.slice(0,m6));
for(let t
 of e.slice(m6))t!==this.chosen.peek()&&queueMicrotask(()=>this.close(t))
}
}
;function _6(){let e=dr.value?.agent
,{value:t}=nv
,n=I(()=>dr.value?new g6(dr.value,t):null,[e,t])
;return W(()=>{if(!n)return;n.start();
let e=t?void 0:ad(n)
;return()=>{e?.(),n.stop()
}},[n]),n?t?d(rv,{desk:n,session:t},t):d(eb,{desk:n},e):d(ne,{})}
function eb({desk:e}){let n=N(null)
,r=N(!1)
,a=N(null)
,o=N(!1)
,{value:s}=e.current
,{value:c}=e.chosen
,l=$.value===`contacts`
,u=S(()=>$.value===`all`&&!!i.value.item).value
,f=!c&&!u&&!l
,p=I(()=>({showCommands:()=>n.value=n.value?null:r0(e,p),showKeys:()=>r.value=!0,showPerson:e=>o.value=e??!o.value}),[e])
,m=S(()=>_e.value&&!!e.board.value?.waiting.length).value
;ft(()=>{p2.value=n.value!==null
}),W(()=>{m&&n.peek()&&(n.value=r0(e,p))
},[m]),W(()=>{let t=t=>{let n=t.target
,r=n.matches(`input, textarea, select`)
,i=t.defaultPrevented||t.isComposing?null:fc(t)
;if(!i||i.name===`keys`&&r)return;let a=document.querySelector(`dialog[open], :popover-open`)!==null
,s=i.name===`finish`&&n.closest(`form.conclude`)
;(!a||i.name===`commands`||s)&&(i.name===`write`&&(o.value=!1),c0(i,e,p)&&t.preventDefault())
}
;return window.addEventListener(`keydown`,t),()=>window.removeEventListener(`keydown`,t)},[e]);
let h=t(null)
;return cn(()=>{o.value=!1,!c&&document.activeElement===document.body&&h.current?.focus(),h.current=document.querySelector(`.line[data-session="${CSS.escape(c??``)}"]`),h.current?.scrollIntoView({block:`nearest`})
},[c]),W(()=>{no.peek()&&c&&(e.visits.load(),e.lists.refresh(),e.rechecks.now(c))
},[no.value]),d(mt,{page:l?`contacts`:`inbox`,socket:e.socket,status:d(c2,{desk:e}),isServing:e.isServing,onKeys:p.showKeys,class:l||f?`desk`:`desk full-width`,children:[d(`main`,{class:f?`shows-list`:``,children:[d(r2,{desk:e,onCommands:p.showCommands}),u?d(sp,{}):l?d(up,{opened:a}):s?d(`div`,{class:`panel`,"data-phase":s.facts.value.phase,"data-session":s.session,children:[d(o1,{desk:e,one:s,onPerson:()=>p.showPerson()}),d(ev,{desk:e,one:s,isOpen:o.value,onClose:()=>o.value=!1})]},s.session):c?d(u2,{desk:e,session:c}):d(l2,{desk:e}),d(d0,{desk:e})]}),n.value&&d(gf,{all:n.value,customer:s?.name??``,onContact:e=>{e.contact_id===s?.facts.value.link?.contact_id?p.showPerson(!0):a.value=e
},onClose:()=>n.value=null}),a.value&&d(go,{summary:a.value,conversation:s&&e.isActive(s.session)?{session:s.session,name:s.name}:void 0,actions:d(ha,{recipient:{name:a.value.names[0]??``,identifiers:a.value.identifiers},onOpen:t=>{a.value=null,e.newMessage.value=t
}}),onOpen:({session:t})=>{a.value=null,e.choose(t)
},onClose:()=>a.value=null}),d(u0,{desk:e}),r.value&&d(hf,{onClose:()=>r.value=!1})]})}
export{Q as C,Y as D,lc as E,dc as O,$ as S,ac as T,am as _,m4 as a,tf as b,o4 as c,pv as d,dh as f,rm as g,hm as h,p4 as i,J as k,h4 as l,ph as m,d4 as n,_4 as o,fh as p,u4 as r,g4 as s,_6 as t,cv as u,lf as v,oc as w,dd as x,af as y};