const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./collaboration-InviteDialog.js`,`./shared.js`,`./shared.css`,`./assist-assist.js`,`./channels.js`,`./talk.js`,`./talk.css`,`./channels.css`,`./assist.css`,`./commands-KeyList.js`,`./palette.css`,`./commands-Palette.js`,`./contacts.js`,`./labels.js`,`./contacts.css`,`./parking-ParkDialog.js`,`./list-AwayDialog.js`,`./inbox-BulkActions.js`,`./inbox.css`,`./followUps-Reply.js`,`./Reply.css`,`./corrections-AfterClose.js`,`./corrections.css`,`./corrections-MergeDialog.js`,`./routing-Routing.js`,`./Routing.js`,`./Routing.css`,`./search-search.js`,`./search.css`,`./inbox-Directory.js`,`./side-Earlier.js`,`./review-Review.js`,`./Review.css`]))=>i.map(i=>d[i])
;import{$ as e,$n as t,$t as n,An as r,Ar as i,At as a,B as o,Bn as s,Br as c,Bt as l,C as u,Cn as d,Cr as f,Ct as p,D as m,Dn as h,Dt as g,E as _,En as v,Et as y,F as b,Fn as x,Fr as S,G as ee,Gn as te,Gr as C,Gt as ne,H as w,Hn as T,Hr as re,Ht as ie,In as ae,Ir as oe,It as E,J as se,Jn as D,Jr as O,Kn as ce,Kr as k,Kt as le,L as ue,Ln as de,Lr as A,Lt as j,M,Mn as fe,N as pe,Nn as me,Nt as he,O as N,Ot as ge,P as _e,Pn as et,Pr as tt,Q as nt,Qr as rt,Qt as it,R as at,Rn as ot,S as P,Sn as st,St as ct,T as lt,Tn as F,Tr as ut,Tt as dt,U as ft,Un as pt,Ur as mt,V as ht,Vn as I,Vr as L,W as gt,Wr as _t,Y as en,Zr as tn,_ as nn,_n as rn,_r as an,at as on,b as sn,bn as cn,cn as ln,cr as un,ct as dn,dn as fn,dr as pn,dt as mn,en as hn,er as gn,et as _n,fn as er,fr as tr,ft as nr,g as rr,gn as ir,gr as ar,gt as or,h as sr,hn as cr,ir as lr,it as R,j as ur,jn as z,jt as dr,kn as fr,kr as pr,kt as mr,ln as hr,lt as gr,mr as _r,ni as B,nn as ei,nr as V,nt as ti,ot as ni,p as ri,q as ii,qn as ai,qr as H,rn as oi,rt as si,sn as ci,sr as li,st as U,ti as W,tn as ui,tt as di,un as fi,ut as pi,v as mi,vn as hi,w as gi,wn as G,wr as _i,wt as ea,x as K,xn as ta,y as na,yn as ra,zn as q,zt as ia}from"./shared.js";import{A as aa,G as oa,H as sa,I as ca,L as la,M as ua,R as da,S as fa,T as pa,W as ma,_ as ha,c as ga,d as _a,f as eo,g as to,i as no,j as ro,m as io,n as ao,o as oo,p as so,s as co,t as lo,u as uo,v as fo,w as po,z as mo}from"./channels.js";import{d as ho,f as go,i as _o,n as es,r as ts}from"./contacts.js";import{A as ns,E as rs,M as is,S as as,_ as os,b as ss,g as cs,h as ls,i as us,j as ds,k as fs,n as ps,o as ms,r as hs,s as gs,t as _s,v as ec,w as tc,x as nc,y as rc}from"./talk.js";var J=oe({"title.calm":`Holdfast Inbox`,"title.offer":`{name} is waiting`,"title.unread":`({count}) Holdfast Inbox`,"notify.reply":`New message: {name}`,"notify.offer":`{name} is waiting for you`,"own.ready":`Available`,"own.notReady":`Unavailable`,"own.unsure":`{state} (not confirmed)`,"own.go":`Set to Available`,"own.rest":`Set to Unavailable`,"own.toggle":`Toggle availability`,"own.menu":`Set status`,"away.go":`Away until…`,"away.title":`Absence`,"away.hint":`Your conversations stay yours. Until you return, the team sees at once those that need a reply.`,"away.day":`First day back`,"away.save":`Save`,"away.end":`I am back`,"away.askAdmin":`Only an admin can enter an absence for your account.`,"own.signOut":`Sign out`,"reason.break":`Break`,"reason.lunch":`Lunch`,"reason.after":`After-call work`,"reason.training":`Training`,"sound.off":`Sound: off`,"sound.low":`Sound: low`,"sound.full":`Sound: on`,"offer.title":`Offers`,"offer.left":`seconds left`,"offer.waits":`Wait time {time}.`,"offer.before":`Previously offered to {names}.`,"offer.afterwards":`The chat has ended and needs follow-up.`,"offer.accept":`Accept`,"offer.decline":`Decline`,"offer.acceptWhom":`Accept {name}`,"offer.declineWhom":`Decline {name}`,"list.title":`Conversations`,"list.waiting":`Live: needs reply`,"list.answered":`Live: replied`,"list.filing":`Wrap-up`,"list.finished":`Completed`,"line.writes":`Typing…`,"line.taking":`Connecting…`,"line.draft":`Draft:`,"line.unread":{one:`unread message`,other:`unread messages`},"sheet.title":`Conversation with {name}`,"sheet.back":{one:`Back to list, {count} waiting`,other:`Back to list, {count} waiting`},"sheet.closes":`This chat is inactive and will close in {time} unless a message is sent.`,"sheet.leftMessage":`Left a message`,"sheet.awayEmail":`{name} is away and will get your reply by email, at {email}.`,"sheet.away":`{name} is away and will see your messages on return.`,"lost.since":`Offline since {time}.`,"lost.writeOn":`You can keep typing. Messages are sent when the connection is restored.`,"pending.anyway":`Send anyway`,"pending.again":`Retry`,"pending.back":`Cancel sending`,"write.to":`Message type`,"write.toCustomer":`Reply to {name}`,"write.toColleagues":`Internal note`,"write.unseen":`Not visible to {name}`,"write.whisper":`Add note`,"write.whisperHint":`Write an internal note`,"write.how":`{key}: internal note`,"write.back":`{key}: reply to customer`,"responses.open":`Responses`,"responses.title":`Responses`,"responses.seen":`Preview for {name}`,"responses.noFile":`Remove attachment`,"responses.take":`insert`,"responses.none":`No matching responses. Press Enter to send the text as typed.`,"choices.open":`Add quick replies`,"choices.lines":`Quick replies, one per line`,"choices.drop":`Remove quick replies`,"transfer.go":`Transfer`,"transfer.long":`Transfer to a queue or agent`,"transfer.to":`Queue or agent`,"transfer.kind":`Transfer to`,"transfer.queue":`Queue`,"transfer.colleague":`Agent`,"transfer.name":`Name`,"transfer.agentAway":`{name} cannot accept now. The customer will wait, or get another agent.`,"transfer.queueAway":`Nobody in this queue can accept now. The customer will wait.`,"transfer.note":`Transfer note`,"transfer.unknown":`No queue or agent is named {name}. Choose one of: {names}.`,"more.title":`More`,"more.close":`End chat and start wrap-up`,"more.leave":`Return to queue`,"more.leaveCoaching":`Leave conversation`,"done.taking":`Connecting to {name}…`,"done.file":`The chat has ended. Choose an outcome and complete it.`,"done.done":`Completed.`,"done.as":`Completed: {result}.`,"done.next":`Next: {name}`,"done.close":`Dismiss`,"person.title":`Customer`,"person.long":`Show customer details and history`,"person.close":`Close`,"person.proved":`Verified: {identity}`,"person.said":`Unverified`,"earlier.title":`Previous conversations`,"earlier.all":`Show all {count}`,"past.title":`Previous conversation: {service}, {day}`,"past.back":`Back to current conversation`,"past.loads":`Loading conversation…`,"notes.later":`Cancel`,"people.title":`Participants`,"people.you":`You`,"people.away":`Away`,"people.writes":`Typing`,"people.watches":`Monitoring`,"people.coaches":`Coaching`,"people.customer":`Customer`,"people.bot":`Bot`,"people.youAnswer":`Agent`,"people.answers":`Agent`,"finish.long":`Complete with an outcome`,"finish.result":`Outcome`,"finish.note":`Closing note`,"finish.go":`Complete`,"finish.unknown":`No outcome is named {name}. Choose one of: {names}.`,"embedded.notYours":`This conversation appears here when it is offered or assigned to you.`,"empty.title":`No open conversations`,"empty.nobody":`No customers waiting`,"empty.queued":{one:`{count} customer waiting`,other:`{count} customers waiting`},"empty.offer":`Select Accept or press {key}.`,"empty.some":`No conversation selected`,"empty.ready":`You are available. A sound plays when a live chat is offered to you.`,"empty.notReady":`You are unavailable, so no live chats are offered to you.`,"status.room":`of {capacity} live chats`,"status.line":{one:`{count} in queue, waiting {time}`,other:`{count} in queue, longest wait {time}`},"status.nobody":`0 in queue`,"status.unsent":{one:`{count} unsent message`,other:`{count} unsent messages`},"status.try":`Reconnect now`,"status.mute":`Click anywhere to enable sound`,"trouble.close":`Close`,"commands.title":`Commands`,"commands.find":`Search commands and conversations`,"commands.here":`Conversation with {name}`,"commands.self":`You`,"commands.others":`Conversations`,"commands.none":`No matches`,"commands.choose":`select`,"commands.do":`run`,"keys.title":`Keyboard shortcuts`,"keys.accept":`Accept offer`,"keys.decline":`Decline offer`,"keys.next":`Next conversation`,"keys.previous":`Previous conversation`,"keys.nth":`Go to conversation 1 to 9`,"keys.part":`Move between panels`,"keys.write":`Focus the message box`,"keys.change":`{command}, {key}: change shortcut`,"keys.press":`Press keys`,"keys.how":`To change a shortcut, select it and press the new keys. Escape restores the default.`,"keys.taken":`{key} is already in use.`,"keys.bare":`{key} is needed for typing. Combine it with Ctrl or Alt.`,"keys.close":`Close`,"reason.noAnswer":`No answer`,"own.noAnswer":`You are now unavailable because of missed offers.`,"status.load":`of {capacity} capacity in use`,"status.external":`External work: {names}`,"person.verified":`Verified`,"person.previous":`Last agent`,"commands.findContacts":`Search commands, conversations and contacts`,"commands.contacts":`Contacts`,"why.title":`Why me:`,"why.preferred":`You are this customer's preferred agent.`,"why.only":`You are the only eligible agent.`,"why.first":`Best match of {count} eligible agents, idle for {idle}.`,"why.skills":`Skills: {skills}.`,"why.expanded":`Routing was expanded to tier {tier}.`,"offer.consult":`{name} asks for a consult`,"offer.conference":`{name} invites you to a conference`,"offer.colleague":`A colleague`,"pull.takeWhom":`Take {name}`,"invite.go":`Invite`,"invite.long":`Invite a colleague`,"invite.find":`Search by name, skill or queue`,"invite.whom":`Colleague or queue`,"invite.load":`load {load} of {capacity}`,"invite.available":`{count} available`,"invite.signedOut":`Signed out`,"invite.mode":`Type`,"invite.consult":`Consult`,"invite.consultHint":`Hidden from {name}. The colleague writes only internal notes.`,"invite.conference":`Conference`,"invite.conferenceHint":`The colleague joins visibly and can write to {name}.`,"invite.note":`Note for the colleague`,"invite.notSignedIn":`This colleague is not signed in.`,"invite.atCapacity":`This colleague does not have enough free capacity.`,"people.consult":`Consulting`,"people.conference":`In conference`,"people.invited.consult":`Asked to consult`,"people.invited.conference":`Invited to conference`,"colleague.conference":`Add to conference`,"colleague.conferenceWhom":`Add {name} to the conference`,"colleague.transfer":`Transfer`,"colleague.transferWhom":`Transfer to {name}`,"colleague.remove":`Remove`,"colleague.removeWhom":`Remove {name}`,"colleague.cancelWhom":`Cancel the invitation to {name}`,"colleague.leave.consult":`Leave consult`,"colleague.leave.conference":`Leave conference`,"transfer.step":`Flow step`,"transfer.toOrStep":`Queue, agent or flow step`,"transfer.return":`Offer the conversation to me afterwards`,"park.go":`Snooze`,"park.long":`Snooze this conversation`,"park.hint":`Until the customer writes, or until:`,"park.until":`Snooze until {due}`,"park.options":`More options`,"park.due":`Until`,"park.workbin":`Keep for`,"park.onDue":`If the customer has not written by then`,"park.route":`Open it again`,"park.close":`Complete it`,"park.note":`Note for the next agent`,"park.send":`Send and snooze`,"done.parked":`Snoozed until {due}.`,"followUp.unanswered":`Not answered`,"followUp.undelivered":`Not delivered`,"followUp.text":`Your reply`,"followUp.send":`Send reply`,"followUp.dismiss":`Dismiss`,"followUp.close":`Close`,"followUp.gone":`A colleague has already replied to this conversation or dismissed it.`,"followUp.channel":`Your reply starts a new conversation on the customer's channel.`,"followUp.email":`The customer gets your reply by email and in the chat window.`,"followUp.template":`The reply window has closed. You can only send an approved template.`,"followUp.no_email_address":`There is no email address to write to. The customer sees your reply only if they return to the chat.`,"followUp.no_public_url":`This service sends no email without a public URL. The customer sees your reply only if they return to the chat.`,"followUp.no_mail_server":`Email is not set up. The customer sees your reply only if they return to the chat.`,"followUp.email_bounced":`The email address was rejected. The customer sees your reply only if they return to the chat.`,"followUp.email_failed":`The last email could not be sent. If your reply fails too, the conversation is listed again.`,"followUp.session_open":`A later conversation with this customer is open. Reply there.`,"followUp.unconfigured":`The customer cannot be reached: the channel no longer exists, or the unit has no service.`,"followUp.opted_out":`The customer cannot be reached: they have opted out of messages on this channel.`,"followUp.blocked":`The customer cannot be reached while they are blocked.`,"followUp.reply_window_closed":`The customer cannot be reached: the reply window has closed, and the channel has no template.`,"workbin.resume":`Resume`,"workbin.resumeWhom":`Resume {name}`,"thread.title":`Earlier in this thread`,"tags.title":`Conversation tags`,"tags.add":`Add tag`,"line.overdue":`Overdue`,"sheet.overdue":`The reply to {name} is overdue.`,"list.compose":`Start a conversation`,"list.rejected":`Not saved: {name}`,"done.why":`Why?`,"done.whyLong":`Routing details`,"done.coach":`Monitor or coach`,"finish.spam":`Mark as spam`,"finish.noReply":`No reply needed`,"finish.send":`Send and complete`,"assign.go":`Assign`,"assign.title":`Assign this conversation`,"assign.me":`Assign to me`,"assign.find":`Find a colleague or team`,"assign.queue":`Team, unassigned`,"mention.title":`Colleagues`,"mention.hint":`Write an internal note. Type @ to notify a colleague.`,"mention.notifies":`Notifies {names}`,"sheet.replying":{one:`{names} is replying…`,other:`{names} are replying…`},"sheet.replyDue":`Reply by {due}`},{de:()=>S(()=>import(`./desk-de.js`),[],import.meta.url)})
,ic={commands:`Ctrl K`,keys:`?`,accept:`Alt A`,decline:`Alt N`,ready:`Alt R`,next:`Alt ↓`,previous:`Alt ↑`,nth:`Alt 1…9`,whisper:`Alt W`,transfer:`Alt T`,person:`Alt P`,finish:`Ctrl E`,part:`F6`,write:`Esc`,invite:`Alt I`,tag:`Alt G`,park:`Alt L`,sendAndPark:`Ctrl Enter`,sendAndComplete:`Ctrl Shift Enter`}
,ac=[`keys`,`nth`,`part`,`write`,`sendAndPark`,`sendAndComplete`]
,oc=new pn(`localStorage`,`holdfast.desk.`)
,sc=H(oc.get(`keys`)??{})
,Y=e=>sc.value[e]??ic[e]
;function cc(e,t){let n=Object.keys(ic)
;if(t&&n.some(n=>n!==e&&Y(n)===t))return!1;let{[e]:r,...i}=sc.value
;return sc.value=t&&t!==ic[e]?{...i,[e]:t}:i,oc.set(`keys`,sc.value),!0}
var lc={ArrowDown:`↓`,ArrowUp:`↑`,Escape:`Esc`," ":`Space`}
;function uc({key:e,code:t,altKey:n,ctrlKey:r,metaKey:i,shiftKey:a}){if(n&&r)return null;let o=/^[a-z0-9]$/i.test(e)?e:t.match(/^(?:Key|Digit)(.)$/)?.[1]??e
,s=lc[e]??(n?o:e)
,c=[(r||i)&&`Ctrl`,n&&`Alt`,a&&s.length>1&&`Shift`].filter(Boolean)
;return[...c,s.length===1&&c.length?s.toLocaleUpperCase(`en`):s].join(` `)}
function dc(e){let t=uc(e)
;if(!t)return null;let n=t.match(/^Alt ([1-9])$/)?.[1]
;if(n)return{name:`nth`,nth:Number(n)};let r=Object.keys(ic).find(e=>Y(e)===t)
;return r?{name:r}:null}
function fc({tier:e,eligible:t,idle_s:n,levels:r}){if(e===0)return J(`why.preferred`);let i=pt(r)
;return[t>1?J(`why.first`,{count:t,idle:ni(n)}):J(`why.only`),i&&J(`why.skills`,{skills:i}),e>1&&J(`why.expanded`,{tier:e})].filter(Boolean).join(` `)}
function pc({mode:e,from:t,nick:n,session:r},i){if(e)return J(`offer.${e}`,{name:t?A(F(t)):J(`offer.colleague`)});let a=M(n,r)
;return J(i,{name:i===`title.offer`?a:A(a)})}
function mc({offer:e,rings:t,onAccept:n,onDecline:r}){let{nick:i,service:a,queue:o,since:s,afterwards:c,agents:l=[],deadline:u,heard:d,mode:f,reasons:m,channel:h}=e
,g=e.note||e.summary||e.first
,_=Date.parse(u)
,v=Math.max(0,Math.ceil((_-R.value)/1e3))
,y=M(i,e.session)
,b=[a&&T(a),q(o)].filter((e,t,n)=>e&&n.indexOf(e)===t)
,x=l.map(F).join(`, `)
,S=G(`span`,{class:`left`,children:[v,G(`span`,{class:`unseen`,children:[` `,J(`offer.left`)]})]})
,ee=G(`div`,{class:`tide`,style:{"--t":(_-R.value)/Math.max(1,_-d)}})
;return t?G(`li`,{class:`offer rings ${f||m?`explained`:``}`,"data-reservation":e.reservation,children:[G(`div`,{class:`row`,children:[G(`div`,{class:`grow`,children:[G(`b`,{dir:`auto`,children:y}),G(`p`,{class:`row small-text soft`,children:[h?G(ma,{channel:h}):G(st,{size:`small`}),G(`span`,{class:`cut`,children:b.join(`, `)})]})]}),S]}),f&&G(`b`,{children:pc(e,`title.offer`)}),g&&G(`p`,{class:`first`,dir:`auto`,title:g,children:g}),c&&G(`p`,{class:`small-text`,children:J(`offer.afterwards`)}),!c&&!f&&(s||x)&&G(`p`,{class:`small-text soft`,children:[s&&J(`offer.waits`,{time:ni(on(s))}),` `,x&&J(`offer.before`,{names:A(x)})]}),m&&!f&&G(`p`,{class:`small-text soft why-me`,children:[G(`b`,{children:J(`why.title`)}),` `,fc(m)]}),G(`div`,{class:`row`,children:[G(p,{primary:!0,class:`grow`,onClick:n,children:[J(`offer.accept`),` `,G(`kbd`,{children:Y(`accept`)})]}),G(p,{onClick:r,children:J(`offer.decline`)})]}),ee]}):G(`li`,{class:`offer brief`,"data-reservation":e.reservation,children:[G(`b`,{class:`cut grow`,dir:`auto`,title:[b.join(`, `),g].filter(Boolean).join(`
`),children:f?`${J(`invite.${f}`)}: ${y}`:y}),G(ma,{channel:h,bare:!0}),S,G(p,{small:!0,"aria-label":J(`offer.acceptWhom`,{name:y}),onClick:n,children:J(`offer.accept`)}),G(p,{bare:!0,small:!0,iconLabel:J(`offer.declineWhom`,{name:y}),icon:j,onClick:r}),ee]})}
function hc(e,t,n){let r=e=>({consults:e,invitedAs:e.findLast(({agent:e})=>e===n)?.mode??null})
;switch(t.type){case`identified`:return{link:t};case`consult_requested`:return r([...e.consults,{consult:t.seq,mode:t.mode,target:t.target,agent:``}]);case`consult_offered`:case`consult_offer_ended`:return{};case`consult_accepted`:return r(e.consults.map(e=>e.consult===t.consult?{...e,agent:t.agent}:e));case`consult_ended`:return r(e.consults.filter(({consult:e})=>e!==t.consult));case`parked`:return{parked:t,overdue:null};case`unparked`:return{parked:null};case`inbox_changed`:return t.why===`routed`?{inbox:null}:{inbox:t,...t.state===`open`&&{parked:null},...!t.waiting_since&&{overdue:null}};case`seen`:return t.agent===n&&t.through>=e.mention?{mention:0}:{};case`completing`:return{completing:t};case`completion_canceled`:return{completing:null};case`linked`:return t.relation===`merged_into`?{mergedInto:t.linked_session}:{};case`tags_changed`:return t.of===`contact`?{}:{tags:[...new Set([...e.tags,...t.added])].filter(e=>!t.removed.includes(e))};case`follow_up_resolved`:return{};case`reply_deadline_missed`:return{overdue:t.kind}}}
var gc={link:null,consults:[],invitedAs:null,parked:null,inbox:null,completing:null,mergedInto:``,mention:0,wasMentioned:!1,tags:[],overdue:null,phase:`taking`,isClosed:!1,service:``,channel:``,queue:``,unit:``,thread:``,assigned:``,customer:0,nick:``,contact:{},data:{},email:null,identity:``,me:0,audience:`all`,here:new Map,since:null,last:null,read:0,disposition:``,closesAt:null,doneAt:``}
,X=({phase:e,audience:t,invitedAs:n})=>e===`open`&&t===`all`&&!n
,_c=({inbox:e,isClosed:t})=>e?.why===`with_bot`&&!t
,el=e=>e.overdue!==null&&X(e)
,tl=({phase:e})=>e!==`done`&&e!==`reading`
;function nl(e,t){return e.inbox?{...e,phase:e.isClosed||e.completing?`done`:`open`,audience:`all`,invitedAs:null}:t&&(e.phase===`taking`||e.phase===`done`)?{...e,phase:`reading`}:e}
function rl(e,t){if(e.invitedAs===`consult`)return e;let n=e.inbox?e.inbox.waiting_since??null:t
;return{...e,since:e.isClosed||e.parked||!tl(e)?null:n}}
function il(e,t,n){switch(t.type){case`created`:{let{service:e,channel:n=``,contact:r={},data:i={},identity:a=``,unit:o=``,thread:s=``}=t
;return{...gc,service:e,channel:n,unit:o,thread:s,contact:r,data:i,identity:a}}case`joined`:return ul(e,t.party,n);case`left`:return dl(e,t,n);case`away`:case`back`:return{...e,here:hl(e.here,t.party,{away:t.type===`away`})};case`message`:return fl(e,t);case`notice`:return ml(e,t);case`attachment_pending`:return fl(e,{...t,type:`message`,text:t.name??``});case`message_edited`:return ol(e,t.of,t.text,t.seq);case`message_deleted`:return ol(e,t.of,``);case`message_redacted`:return t.field?e:sl(e,t);case`reaction`:return t.emoji?{...e,last:{seq:t.seq,text:t.emoji,at:t.at,by:t.by??0}}:e;case`data`:return{...e,data:gl(e.data,t.set,t.removed)};case`delivery_target_added`:return t.kind===`email`?{...e,email:{target:t.target,address:t.address??``}}:e;case`delivery_target_removed`:return t.target===e.email?.target?{...e,email:null}:e;case`note`:return t.mentions?.includes(n)?{...e,mention:t.seq,wasMentioned:!0}:e;case`transferred`:return e.inbox&&`step`in t.to?al({...e,inbox:null,parked:null},t.at):e;case`idle_alert`:return{...e,closesAt:t.closes_at};case`queued`:return{...e,queue:t.queue};case`assigned`:return cl(e,t,n);case`disposition`:return{...e,disposition:t.code};case`closed`:{let t=e.phase===`open`?`wrap-up`:e.phase
;return{...e,isClosed:!0,phase:t,since:null,closesAt:null,parked:null,overdue:null,completing:null}}case`concluded`:{let r=t.agent===e.assigned?{...e,assigned:``}:e
;return t.agent===n?al(r,t.at):r}case`stopped`:return al(e,t.at);case`identified`:case`consult_requested`:case`consult_offered`:case`consult_offer_ended`:case`consult_accepted`:case`consult_ended`:case`parked`:case`unparked`:case`inbox_changed`:case`seen`:case`completing`:case`completion_canceled`:case`linked`:case`tags_changed`:case`follow_up_resolved`:case`reply_deadline_missed`:return ll(e,t,n);default:return t.type,e}}
var al=(e,t)=>e.phase===`done`?e:{...e,phase:`done`,since:null,closesAt:null,doneAt:t}
,ol=(e,t,n,r)=>e.last&&e.last.seq===t?{...e,last:{...e.last,text:n,...r&&{edit:r}}}:e
;function sl(e,{of:t,ranges:n}){let{last:r}=e
,i=r&&(r.edit??r.seq)===t
;return{...e,last:i?{...r,text:_r(r.text,n)}:r}}
function cl(e,t,n){let r={...e,assigned:t.agent}
;return t.agent===n?{...r,phase:e.isClosed?`wrap-up`:`open`}:r}
function ll(e,t,n){let r={...e,...hc(e,t,n)}
;return t.type===`parked`?{...r,closesAt:null}:!e.invitedAs&&r.invitedAs===`consult`?{...r,since:t.at}:e.invitedAs&&!r.invitedAs&&e.assigned!==n?al(r,t.at):r}
function ul(e,t,n){let r=new Map(e.here).set(t.party,t)
;return t.role===`customer`?{...e,here:r,customer:t.party,nick:t.nick??``}:t.agent===n?{...e,here:r,phase:`open`,me:t.party,audience:t.audience??`all`}:{...e,here:r}}
function dl(e,{party:t,reason:n,at:r},i){let a=new Map(e.here)
;a.delete(t);
let o={...e,here:a}
;return e.audience!==`all`&&(e.invitedAs===`conference`||e.assigned===i)?o:t===e.me&&n!==`closed`&&e.phase===`open`?al(o,r):o}
function fl(e,t){let n=pl(e,t)
;if(e.invitedAs!==`consult`||t.audience!==`staff`)return n;let{seq:r,by:i=0,text:a,at:o}=t
;return{...n,last:{seq:r,text:a,at:o,by:i},since:i===e.me?null:e.since??o}}
function pl(e,{seq:t,by:n=0,text:r,at:i,audience:a,external:o,new_text:s}){if(a!==void 0&&a!==`all`)return e;let c=e.here.get(n)
,l={...e,closesAt:null,last:{seq:t,text:r,at:i,by:n,...s&&{new_text:s}}}
;return n===e.customer&&n?l:o||c?.role===`agent`||c?.role===`supervisor`?{...l,overdue:null}:e}
function ml(e,t){let{by:n=0}=t
;if(t.kind===`read`)return n===e.me&&n?{...e,read:Math.max(e.read,t.read)}:e;if(t.kind===`file`&&t.attachment)return e.last?.text?e:ol(e,t.attachment,t.name);if(t.kind===`file`)return fl(e,{...t,type:`message`,text:t.name});if(t.kind!==`nick`)return nc(t)?{...e,closesAt:null}:e;let{nick:r}=t
,i=hl(e.here,n,{nick:r})
;return{...e,here:i,nick:n===e.customer?r:e.nick}}
function hl(e,t,n){let r=e.get(t)
;return r?new Map(e).set(t,{...r,...n}):e}
function gl(e,t={},n=[]){let r={...e,...t}
;for(let e
 of n)delete r[e];
return r}
var _l=H(document.hasFocus())
,eu=()=>{_l.value=document.hasFocus()
}
;for(let e
 of[`focus`,`blur`])window.addEventListener(e,eu);
document.addEventListener(`visibilitychange`,eu);
var tu=null
;addEventListener(`focusin`,({target:e})=>{e.closest?.(`dialog`)||(tu=e)
});
var nu=3
,ru=120
,iu=[[659,0],[880,.16]]
,au=H(!1)
,Z=null
;function ou(){if(!(Z??=typeof AudioContext>`u`?null:new AudioContext)||Z.state===`running`)return;let{state:e}=Z
;Z.resume().then(()=>{au.value=!1
}),au.value=e===`suspended`&&!navigator.userActivation?.hasBeenActive
}
function su(e,t,n){if(!Z)return null;let r=Z.createOscillator()
,i=Z.createGain()
;return r.frequency.value=t,i.gain.setValueAtTime(0,e),i.gain.linearRampToValueAtTime(n,e+.02),i.gain.exponentialRampToValueAtTime(.001,e+.5),r.connect(i).connect(Z.destination),r.start(e),r.stop(e+.5),r}
function cu(e,t){ou();
let n=Z?.currentTime??0
,r=[]
;for(let i=0
;i<Math.min(Math.max(e,1),ru);i+=nu)for(let[e,a]
of iu)r.push(su(n+i+a,e,t));
return()=>{for(let e
 of r)e?.stop()
}}
function lu(e){ou(),su(Z?.currentTime??0,587,e/2)
}
function uu(e,t,n){if(typeof Notification>`u`||Notification.permission!==`granted`)return null;try{let r=new Notification(e,t)
;return r.onclick=()=>{window.focus(),n?.()
},r}catch{return null}}
function du(e){return[...e.held.value.filter(({unread:t,session:n})=>t.value>0&&e.isActive(n)).map(({session:t,name:n,unread:r})=>({session:t,name:n,count:r.value,open:()=>e.choose(t)})),...e.lists.unread.value.map(t=>({session:t.session,name:M(t.nick,t.session),count:1,open:()=>e.choose(t.session)}))]}
function fu(e,t){let n=new Map
,r=r=>{for(let[e,{note:t}]
of n)r.some(t=>t.session===e)||(t?.close(),n.delete(e));
let i=e.isSettled&&t.isFirst&&!t.isLookedAt
;for(let{session:e,name:t,count:a,open:o}
of r){let r=n.get(e)
,s=i&&a>(r?.count??0)?uu(J(`notify.reply`,{name:A(t)}),{tag:e},o):r?.note
;n.set(e,{count:a,note:s})
}}
,i=k(()=>{let t=du(e)
;mt(()=>r(t))
})
;return()=>{i(),r([])
}}
var pu=(e,t,n=``)=>`data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${d}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${n}</svg>`)}`
,mu={calm:pu(`#0b5f74`,`#fff`),unread:pu(`#0b5f74`,`#fff`,`<circle cx="19" cy="5" r="5" fill="#f3b766"/>`),rings:pu(`#d23a2b`,`#fff`)}
;function hu(e,t){document.title!==t&&(document.title=t);
let n=document.querySelector(`link[rel="icon"]`)
;n&&n.href!==mu[e]&&(n.href=mu[e])
}
var gu=class{constructor(e){this.isFirst=!navigator.locks,this.id=ar(),this.looked=new Set,this.ended=new AbortController;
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
,_u=1e4
,ed=new pn(`localStorage`,`holdfast.desk.`)
,td={off:0,low:.06,full:.25}
,nd=H(ed.get(`loudness`)??`full`)
;function rd(){typeof Notification<`u`&&Notification.permission==="default"&&Notification.requestPermission()
}
function id(e){let t=new gu(e.agent)
,n=new Map
,r=new AbortController
;for(let e
 of[`pointerdown`,`keydown`])window.addEventListener(e,ou,{signal:r.signal});
let i=n=>{let r=(Date.parse(n.deadline)-e.time())/1e3
,i=t.isFirst?cu(r,td[nd.peek()]):()=>{}
,a=t.isFirst&&!t.isLookedAt?uu(pc(n,`notify.offer`),{body:n.service??n.queue,tag:n.reservation}):null
;return()=>{i(),a?.close()
}}
,a=k(()=>{let t=e.offers.value
;for(let e
 of t)n.has(e.reservation)||n.set(e.reservation,i(e));
for(let[e,r]
of n)t.some(t=>t.reservation===e)||(r(),n.delete(e))
})
,o=C(()=>e.held.value.filter(t=>!_l.value||t!==e.current.value).reduce((e,t)=>e+t.unread.value,e.lists.unread.value.length))
,s=o.peek()
,c=0
,l=k(()=>{let n=o.value
;n>s&&e.isSettled&&t.isFirst&&Date.now()-c>_u&&(c=Date.now(),lu(td[nd.peek()])),s=n
})
,u=fu(e,t)
,d=C(()=>e.held.value.filter(({facts:e})=>el(e.value)).length)
,f=d.peek()
,p=k(()=>{d.value>f&&e.isSettled&&t.isFirst&&lu(td[nd.peek()]),f=d.value
})
,m=k(()=>{let[t]=e.offers.value
;if(t)return hu(`rings`,pc(t,`title.offer`));let n=o.value
;hu(n?`unread`:`calm`,n?J(`title.unread`,{count:n}):J(`title.calm`))
})
;return()=>{for(let e
 of[a,l,u,p,m,...n.values()])e();
r.abort(),t.stop()
}}
var Q=oe({views:`Views`,"view.mine":`Mine`,"view.follow_up":`Follow-up`,"view.all":`All`,"empty.mine":`Nothing is assigned to you. New work is under Team.`,"empty.follow_up":`No conversations need a follow-up.`,partial:`This list may be incomplete at the moment.`,"status.waiting":`Waiting`,"status.active":`Active`,"status.wrap_up":`Wrap-up`,"status.unassigned":`Unassigned`,"status.parked":`Snoozed`,"status.follow_up":`Needs follow-up`,"status.closed":`Completed`,select:`Select {name}`,"select.all":`Select all`,selected:`{count} selected`,actions:`Actions for the selection`,take:`Take`,assign:`Assign`,tag:`Tag`,close:`Complete`,"assign.title":{one:`Assign {count} conversation`,other:`Assign {count} conversations`},"assign.hint":`Snoozed conversations move to this agent and stay snoozed.`,"assign.how":`Handover`,"assign.offer":`Offer now, then to colleagues`,"assign.keep":{one:`Keep for them for {count} hour`,other:`Keep for them for {count} hours`},"assign.kept":`They return to the queue after that time, or when the customer writes. Reply deadlines stop. Live chats cannot wait, and are offered now.`,"tag.title":{one:`Tag {count} conversation`,other:`Tag {count} conversations`},"tag.name":`Tag`,"close.title":{one:`Complete {count} conversation`,other:`Complete {count} conversations`},"close.hint":`Open chats end for the customer too, and unanswered ones move to Needs follow-up. Selected follow-ups are dismissed. That cannot be undone, except in the team inbox.`,"close.none":`None`,results:`Results`,"results.running":`Working on {number} of {total}…`,"results.done":`{done} of {total} succeeded`,"results.hide":`Hide results`,"done.taken":`Taken`,"done.transferred":`Transferred to {name}`,"done.offered":`Queued for {name}, or else the next available agent`,"done.moved":`Kept for {name}`,"done.tagged":`Tagged {name}`,"done.closed":`Completed`,"done.dismissed":`Follow-up dismissed`,"done.left":`Still open, because a colleague is in it`,"failed.notYours":`Take this conversation first.`,"failed.taken":`{name} has taken this conversation in the meantime.`,"failed.woken":`This conversation is no longer snoozed.`,"failed.ended":`This conversation has already ended.`,"failed.target":`This queue or agent cannot serve the conversation.`,unreadable:`Take this conversation to read it.`,withBot:`With the bot`,"withBot.hint":`Your reply takes over.`,takeOver:`Take over`,reopen:`Reopen`,loading:`Loading…`,pages:`List pages`,page:`Page {number}`,"page.empty":`This page has no entries.`,previous:`Previous`,next:`Next`,"contacts.search":`Search`,"contacts.example":`Name, email, phone or customer number`,"contacts.count":{one:`{count} contact`,other:`{count} contacts`},"contacts.paged":`This list is unsorted, because there are too many contacts. Search to find a person.`,"contacts.first":`The first {count} matches. Type more to narrow them.`,"contacts.none":`No contacts match.`,"contacts.empty":`No contacts yet. Customers appear here when they identify themselves, or when an admin imports them.`,"contacts.type":`Type the start of a name, or an email address, phone number or customer number.`,"view.team":`Team`,"view.open":`Open`,"view.snoozed":`Snoozed`,"view.go":`Go to {name}`,"empty.team":`Nobody is waiting for the team.`,"empty.open":`No conversations are open.`,"empty.snoozed":`No conversations are snoozed.`,"empty.filtered":`Nothing in this list matches.`,omitted:`Live chats not shown: {count}.`,"group.queued":`In the queue`,"group.live":`Live chats`,"group.mentions":`Mentions`,"group.waiting":`Needs reply`,"group.bot":`With the bot`,"group.answered":`Replied`,"group.snoozed":`Snoozed`,"group.follow_up":`Needs follow-up`,"status.open":`Open`,"status.late":`Waiting over {time}`,"status.overdue":`Overdue`,mentioned:`Mentioned`,unread:`Unread`,more:`Show more`,search:`Search this list`,"search.all":`Search all conversations`,filter:`Filter`,"filter.state":`Status`,"filter.queue":`Queue`,"filter.service":`Service`,"filter.channel":`Channel`,"filter.agent":`Agent`,"filter.unit":`Unit`,"filter.web":`Web chat`,"filter.any":`Any`,"filter.remove":`Remove filter: {label}`,"select.none":`Clear selection`,spam:`Spam`,"done.assigned":`Assigned to {name}`,undo:`Undo`,"done.undone":`Open again`,"done.merged":`Merged into another conversation`,"merge.open":`Open that conversation`,"reopen.silently":`Reopen without a message`,"note.add":`Add a note`,"note.text":`Internal note`,merge:`Merge`,"merge.title":`Merge into another email`,"merge.hint":`This conversation closes. Its messages and later replies appear in the one that you choose. A merge cannot be undone.`,"merge.none":`This customer has no other open email on this channel.`,"merge.take":`Assign this conversation to yourself to see the customer’s other emails.`,"merge.confirm":`{source} and {target} are the same person. Replies go only to {target}.`,"merge.unverified":`{address} (not verified)`,"done.spam":`Marked as spam`,conversation:`Conversation`,gone:`This conversation does not exist, or you do not have access to it.`,erased:`This conversation was erased. Its messages and files no longer exist.`},{de:()=>S(()=>import(`./inbox-de.js`),[],import.meta.url)})
;function ad(e,{consult:t,mode:n,agent:r}){let i=e.facts.value.consults.some(e=>!e.agent&&`agent`in e.target&&e.target.agent===r)
,a=(e,t)=>({name:e,label:J(`colleague.${e}Whom`,{name:F(r)}),run:t})
;return[...n===`consult`&&!i?[a(`conference`,()=>e.request({op:`consult`,agent:r,mode:`conference`}))]:[],a(`transfer`,()=>e.request({op:`transfer`,agent:r})),a(`remove`,()=>e.request({op:`end_consult`,consult:t}))]}
function od({one:e,consult:t}){let n=[`consult`,`transfer`,`end_consult`].some(t=>e.isPending(t))
;return G(`div`,{class:`colleague-actions`,role:`group`,"aria-label":F(t.agent),children:ad(e,t).map(({name:e,label:t,run:r})=>G(p,{small:!0,title:t,disabled:n,onClick:r,children:J(`colleague.${e}`)},e))})}
function sd({one:e,consult:{consult:t,mode:n,target:r}}){let i=gs(r)
;return G(`li`,{children:[G(ct,{icon:E}),G(`span`,{class:`grow cut`,children:i}),G(`span`,{class:`small-text soft`,children:J(`people.invited.${n}`)}),X(e.facts.value)&&G(p,{bare:!0,small:!0,"aria-label":J(`colleague.cancelWhom`,{name:i}),onClick:()=>e.request({op:`end_consult`,consult:t}),children:J(`notes.later`)})]})}
var cd=[`mine`,`team`,`open`,`snoozed`,`follow_up`,`all`]
,$=C(()=>[...cd,`contacts`].find(e=>e===P.value.view)??`mine`)
,ld=()=>matchMedia(`(max-width: 720px)`).matches
;function ud(e){let t=Object.keys(P.peek()).filter(e=>e!==`open`||ld())
;return{...Object.fromEntries(t.map(e=>[e,``])),view:e}}
var dd={waiting:`team`,parked:`snoozed`}
;function fd(){let[e,t=``,n]=location.hash.slice(1).split(`/`)
;e===`contacts`&&K(ud(e)),e===`inbox`&&K({...ud(dd[t]??t),...n&&{open:n}})
}
fd(),addEventListener(`hashchange`,fd);
var pd={mine:oi,team:rn,open:a,snoozed:E,follow_up:ci,all:hr}
,md=({queue:e})=>t.value||!!z.value?.queues.some(t=>t.pull&&t.queue===e)
,hd=e=>e.board.value?.waiting.filter(t=>md(t)&&!e.isActive(t.session))??[]
;function gd(e){let{queues:t=[],unattended:n=0,follow_ups:r=0}=e.board.value??{}
,{waiting:i,answered:a,filing:o}=e.order.value
,s=e.lists.assigned.value.filter(({status:e,unread:t,mentioned:n})=>e!==`parked`||t||n)
;return{mine:i.length+a.length+o.length+s.length,team:t.filter(md).reduce((e,t)=>e+t.waiting,n),follow_up:r}}
function _d({desk:e}){let n=gd(e)
,r=e.lists.unread.value.length>0||e.order.value.waiting.length>0
,i=t.value||!!e.board.value?.unattended||et()
;return G(`nav`,{class:`inbox-views`,"aria-label":Q(`views`),children:cd.filter(e=>e!==`open`||i).map(e=>{let t=pd[e]
;return G(`a`,{...u(ud(e)),"aria-current":e===$.value?`true`:void 0,children:[G(t,{}),G(`span`,{class:`cut`,children:Q(`view.${e}`)}),!!n[e]&&G(`span`,{class:e===`mine`&&r?`count`:`number`,children:n[e]})]},e)})})}
function ef(e,t=``){let n=(e?.agents??[]).filter(({agent:e,disabled:n})=>e!==t&&!n)
,r=(e?.queues??[]).map(({queue:e})=>sf(e,n))
;return n.sort((e,t)=>Number(nf(e))-Number(nf(t))),[...r.map(e=>({...e,status:`${e.hint} · ${e.status}`})),...n.map(af)]}
var tf=({state:e,load:t,capacity:n})=>e===`ready`?t<n:e!==`not_ready`&&e!==`signed_out`
,nf=({state:e})=>e===`signed_out`
;function rf(e,{unit:t,here:n},r){let i=[...n.values()].filter(({audience:e})=>e===`all`).map(({agent:e})=>e)
,a=(e?.agents??[]).filter(({agent:e,units:n,disabled:a})=>!a&&n.includes(t)&&![r,...i].includes(e))
,o=(e?.queues??[]).filter(e=>e.unit===t)
;return[...a.filter(e=>!nf(e)).map(af),...o.map(({queue:e})=>sf(e,a)),...a.filter(nf).map(af)]}
function af(e){let{agent:t,nick:n,skills:r,queues:i}=e
;return{value:`agent ${t}`,label:mi(e),hint:[pt(r),i.map(q).join(`, `)].filter(Boolean).join(` · `),target:{agent:t},status:nn(e)||of(e),disabled:nf(e),warning:tf(e)?``:J(`transfer.agentAway`,{name:A(n||t)})}}
function of({state:e,load:t,capacity:n}){return e===`signed_out`?J(`invite.signedOut`):e!==`ready`&&e!==`not_ready`?``:`${J(e===`ready`?`own.ready`:`own.notReady`)} · ${J(`invite.load`,{load:t,capacity:n})}`}
function sf(e,t){let n=ae.value?v.value?.[e]:void 0
,r=n??t.some(t=>t.queues.includes(e)&&tf(t))
,i=n??t.filter(({state:t,queues:n})=>t===`ready`&&n.includes(e)).length
;return{value:`queue ${e}`,label:q(e),hint:J(`transfer.queue`),target:{queue:e},status:J(`invite.available`,{count:i}),disabled:!1,warning:r?``:J(`transfer.queueAway`)}}
function cf(e){return e.code===`not_signed_in`?J(`invite.notSignedIn`):e.code===`at_capacity`?J(`invite.atCapacity`):nr(e)}
var lf=U(async()=>(await S(async()=>{let{InviteDialog:e}=await import(`./collaboration-InviteDialog.js`)
;return{InviteDialog:e}},__vite__mapDeps([0,1,2]),import.meta.url)).InviteDialog)
,uf=U(async()=>(await S(async()=>{let{Articles:e}=await import(`./assist-assist.js`)
;return{Articles:e}},__vite__mapDeps([3,1,2,4,5,6,7,8]),import.meta.url)).Articles)
,df=U(async()=>(await S(async()=>{let{AssistBar:e}=await import(`./assist-assist.js`)
;return{AssistBar:e}},__vite__mapDeps([3,1,2,4,5,6,7,8]),import.meta.url)).AssistBar)
,ff=U(async()=>(await S(async()=>{let{Summary:e}=await import(`./assist-assist.js`)
;return{Summary:e}},__vite__mapDeps([3,1,2,4,5,6,7,8]),import.meta.url)).Summary)
,pf=U(async()=>(await S(async()=>{let{Translation:e}=await import(`./assist-assist.js`)
;return{Translation:e}},__vite__mapDeps([3,1,2,4,5,6,7,8]),import.meta.url)).Translation)
,mf=U(async()=>(await S(async()=>{let{KeyList:e}=await import(`./commands-KeyList.js`)
;return{KeyList:e}},__vite__mapDeps([9,1,2,10]),import.meta.url)).KeyList)
,hf=U(async()=>(await S(async()=>{let{Palette:e}=await import(`./commands-Palette.js`)
;return{Palette:e}},__vite__mapDeps([11,1,2,12,5,6,13,4,7,14,10]),import.meta.url)).Palette)
,gf=U(async()=>(await S(async()=>{let{ParkDialog:e}=await import(`./parking-ParkDialog.js`)
;return{ParkDialog:e}},__vite__mapDeps([15,1,2]),import.meta.url)).ParkDialog)
,_f=U(async()=>(await S(async()=>{let{AwayDialog:e}=await import(`./list-AwayDialog.js`)
;return{AwayDialog:e}},__vite__mapDeps([16,1,2]),import.meta.url)).AwayDialog)
,ep=U(async()=>(await S(async()=>{let{BulkBar:e}=await import(`./inbox-BulkActions.js`)
;return{BulkBar:e}},__vite__mapDeps([17,1,2,18]),import.meta.url)).BulkBar)
,tp=U(async()=>(await S(async()=>{let{Reply:e}=await import(`./followUps-Reply.js`)
;return{Reply:e}},__vite__mapDeps([19,1,2,4,5,6,7,20]),import.meta.url)).Reply)
,np=U(async()=>(await S(async()=>{let{AfterClose:e}=await import(`./corrections-AfterClose.js`)
;return{AfterClose:e}},__vite__mapDeps([21,1,2,22]),import.meta.url)).AfterClose)
,rp=U(async()=>(await S(async()=>{let{MergeDialog:e}=await import(`./corrections-MergeDialog.js`)
;return{MergeDialog:e}},__vite__mapDeps([23,1,2,4,5,6,7,22]),import.meta.url)).MergeDialog)
,ip=U(async()=>(await S(async()=>{let{Routing:e}=await import(`./routing-Routing.js`)
;return{Routing:e}},__vite__mapDeps([24,25,1,2,26]),import.meta.url)).Routing)
,ap=U(async()=>(await S(async()=>{let{Finder:e}=await import(`./search-search.js`)
;return{Finder:e}},__vite__mapDeps([27,1,2,4,5,6,7,12,13,14,28]),import.meta.url)).Finder)
,op=U(async()=>(await S(async()=>{let{ItemSheet:e}=await import(`./search-search.js`)
;return{ItemSheet:e}},__vite__mapDeps([27,1,2,4,5,6,7,12,13,14,28]),import.meta.url)).ItemSheet)
,sp=U(async()=>(await S(async()=>{let{Matches:e}=await import(`./search-search.js`)
;return{Matches:e}},__vite__mapDeps([27,1,2,4,5,6,7,12,13,14,28]),import.meta.url)).Matches)
,cp=U(async()=>(await S(async()=>{let{RecordDetails:e}=await import(`./search-search.js`)
;return{RecordDetails:e}},__vite__mapDeps([27,1,2,4,5,6,7,12,13,14,28]),import.meta.url)).RecordDetails)
,lp=U(async()=>(await S(async()=>{let{Directory:e}=await import(`./inbox-Directory.js`)
;return{Directory:e}},__vite__mapDeps([29,1,2,12,5,6,13,4,7,14,18]),import.meta.url)).Directory)
,up=U(async()=>(await S(async()=>{let{Earlier:e}=await import(`./side-Earlier.js`)
;return{Earlier:e}},__vite__mapDeps([30,1,2]),import.meta.url)).Earlier)
,dp=5
;async function fp(e,t,n){let r=[]
,i=``
;for(let t=0
;t<dp&&(t===0||i);t+=1){let t=await D(`GET /v1/threads/{thread}`,{path:{thread:e},query:{through:n,cursor:i}})
;r.push(...t.records),i=t.cursor??``
}let a=r.findIndex(e=>e.session===t)
;return(a<0?r:r.slice(0,a)).reverse()}
function pp({one:e,thread:t}){let{data:n}=mn(()=>fp(t,e.session,e.through),e.session)
;return n.value?.length?G(`nav`,{class:`thread row`,"aria-label":J(`thread.title`),children:[G(`span`,{class:`small-text soft`,children:J(`thread.title`)}),n.value.map(t=>G(p,{bare:!0,small:!0,"aria-current":e.past.value?.session===t.session?`true`:void 0,onClick:()=>e.past.value=t,children:[pr(t.started),` `,i(t.started)]},t.session))]}):null}
var mp={session:``,nick:``,status:`active`,at:``,service:``,queue:null,channel:null,agent:null,workbin:null,tags:[],overdue:!1,readable:!0,unread:!1,mentioned:!1,undelivered:!1}
,hp=({status:e})=>e===`active`||e===`wrap_up`
;function gp({mentioned:e,inbox:t,agent:n,unread:r},i){return!!(e||(t?t.unread&&(n??i)===i:r))}
var _p=({status:e,at:t,inbox:n})=>e===`waiting`?t:n?.waiting_since??null
;function em({waiting:e,open:t}){let n=t.filter(({state:e,agent:t})=>e===`online`||t).map(e=>({...e,status:e.state===`online`?e.agent?`active`:`unassigned`:`wrap_up`}))
;return[...e.map(e=>({...e,status:`waiting`})),...n].map(e=>({...mp,...e,nick:e.nick??``,at:e.since,overdue:!!e.overdue}))}
function tm(e){let{session:t,service:n,queue:r,channel:i=null,tags:a=[],started:o}=e
,s=e.ended?e.state===`closed`?`closed`:`wrap_up`:e.parked?`parked`:`open`
,c=e.inbox?e.inbox.assignee:e.last_agent??e.agents.at(-1)??null
;return{...mp,session:t,service:n,queue:r,channel:i,tags:a,at:o,status:s,agent:c,nick:e.contact.name??``}}
var nm=[`state`,`queue`,`service`,`channel`,`agent`,`unit`]
,rm=e=>[...nm,`text`].some(t=>e[t])
;function im(e,t){let{nick:n,subject:r,preview:i,queue:a,service:o,tags:s}=e
,c=e.agent??e.workbin?.match(/^agent:(.*)/)?.[1]
,l=t.state===`late`&&e.status===`waiting`&&sr(e.at).heat===`hot`
,u=t.state===`overdue`&&e.overdue
,d={state:l||u?t.state:e.status,queue:a,service:o,agent:c,channel:e.channel??`web`,unit:I(o)?.unit}
,f=[n,r,i?.text,a&&q(a),c&&F(c),...s.map(te)]
,p=N(t.text??``).split(/\s+/)
;return nm.every(e=>!t[e]||t[e]===d[e])&&p.every(e=>N(f.join(` `)).includes(e))}
var am=[`queued`,`live`,`mentions`,`waiting`,`bot`,`answered`,`snoozed`,`follow_up`]
;function om(e,t){return t&&e.mentioned?`mentions`:e.status===`open`?_p(e)?`waiting`:e.inbox?.with_bot?`bot`:`answered`:e.status===`parked`?t&&e.unread?`waiting`:`snoozed`:e.status===`follow_up`?`follow_up`:e.status===`waiting`?`queued`:`live`}
function sm(e,t){let n=e=>Date.parse(_p(e)??``)||0
,r=[...new Map(e.map(e=>[e.session,e])).values()].sort((e,t)=>n(e)-n(t))
;return am.map(e=>[e,r.filter(n=>om(n,t)===e)]).filter(([,e])=>e.length>0)}
var cm=3e5
;function lm({desk:e,session:t,name:n,channel:r,class:i,badges:a,wait:o,time:s,children:c}){let l=e.chosen.value===t
;return G(`li`,{class:`listed`,children:[G(`a`,{class:`line ${i} ${l?`here`:``}`,"aria-current":l?`true`:void 0,"data-session":t,...u({open:t},()=>e.choose(t)),children:[G(oa,{channel:r??void 0}),G(`span`,{class:`name`,children:[G(`b`,{class:`cut`,dir:`auto`,children:n}),a]}),o?G(um,{...o}):G(`span`,{class:`time`,children:s}),c]}),G(`label`,{class:`select`,children:G(`input`,{type:`checkbox`,"aria-label":Q(`select`,{name:n}),checked:e.bulk.selected.value.includes(t),onChange:({currentTarget:n})=>e.bulk.select([t],n.checked)})})]})}
function um({since:e,due:t,isOverdue:n}){let r=Date.parse(e)
,i=n?1:(R.value-r)/(t?Date.parse(t)-r:cm)
,a=i>=1?`hot`:i>=2/3?`warm`:``
;return G(B,{children:[G(`span`,{class:`time wait ${a}`,children:ni(on(e))}),G(`span`,{class:`tide ${a}`,style:{"--t":i.toFixed(2)}})]})}
var dm=({agent:e,workbin:t})=>e?F(e):t?ce(t):``
;function fm({session:e,readable:n,status:r,preview:i}){let a=L(null)
,o=n&&!i&&(r!==`follow_up`||t.value||et())
;return W(()=>{let t=o
;return lo(e,()=>t).then(e=>{t&&(a.value=e),t&&e?.isSample&&(no.value=!0)
}),()=>{t=!1
}},[e,o,r===`unassigned`,to.value]),a.value}
function pm({desk:e,entry:t,found:n}){let{session:r,status:i,queue:a,channel:o,preview:s,overdue:c}=t
,l=fm(t)
,u=t.subject||l?.subject
,d=_p(t)
,f=gp(t,e.agent)
,p=e.chosen.value!==r&&e.store.get(`session.${r}.draft.all`)
,m=[a?q(a):T(t.service),...t.tags.map(te)]
,h=n?.result||t.inbox?.with_bot&&Q(`withBot`)||(n||i===`wrap_up`)&&Q(`status.${i}`)
;return G(lm,{desk:e,session:r,name:M(pe(t.nick)||pe(l?.nick)||n?.alias,r),channel:o,class:`${f?`unread`:``} ${n?`hit`:``}`,wait:d?{since:d,due:t.inbox?.reply_by,isOverdue:c}:null,time:G(`time`,{dateTime:t.at,children:n?.time??ut(t.at)}),badges:G(B,{children:[t.mentioned?G(`span`,{class:`count mention`,children:Q(`mentioned`)}):f&&G(`span`,{class:`dot on`,children:G(`span`,{class:`unseen`,children:Q(`unread`)})}),t.undelivered&&G(`span`,{class:`overdue`,children:J(`followUp.undelivered`)}),c&&G(`span`,{class:`overdue`,children:J(`line.overdue`)})]}),children:[u&&G(`span`,{class:`last subject cut`,dir:`auto`,children:u}),n?.snippets||t.readable&&G(`span`,{class:`last opening cut`,dir:`auto`,children:[p?G(`b`,{class:`draft`,children:[J(`line.draft`),` `]}):s?.from_customer===!1&&G(ci,{size:`small`}),p||(s??l)?.text]}),G(`span`,{class:`details`,children:[G(ma,{channel:o??void 0,bare:!0}),G(`span`,{class:`cut grow`,children:m.filter(Boolean).join(` · `)}),G(`span`,{class:`cut end`,children:[h,($.value!==`mine`||t.agent!==e.agent)&&dm(t)].filter(Boolean).join(` · `)})]})]})}
var mm=`finish`
,hm=`finish-menu`
;function gm({one:e}){return G(`span`,{class:`own complete`,children:[G(p,{small:!0,icon:he,"aria-label":J(`finish.go`),disabled:e.isPending(`conclude`),onClick:_m,children:G(`span`,{class:`word`,children:J(`finish.go`)})}),G(_e,{id:hm,label:J(`finish.long`),icon:l,form:!0,children:G(eh,{one:e})})]})}
var _m=()=>document.querySelector(`#${mm}`)?.requestSubmit()
;function eh({one:e}){let{service:t,disposition:n,phase:r}=e.facts.value
,i=L(``)
,a=function(e){return(z.value?.services.find(t=>t.service===e)?.dispositions??[]).map(e=>({value:e,label:s(e)}))}(t)
,o=e.draft(`result`)
,c=e.draft(`finish`)
,l=e.isPending(`conclude`)
,u=t=>{let n=String(new FormData(t).get(`disposition`)??``).trim()
,r=_(a,n)
;if(t.closest(`[popover]`)?.togglePopover(!!n&&a.length>0&&!r),n&&a.length&&!r){let e=a.map(({label:e})=>A(e)).slice(0,8)
;i.value=J(`finish.unknown`,{name:A(n),names:e.join(`, `)});
return}let o=r?.value??n
,s=String(new FormData(t).get(`note`)??``).trim()
;e.complete({...o?{disposition:o}:{},...s?{note:s}:{}})
}
;return G(`form`,{id:mm,class:`conclude`,hidden:r===`done`,onSubmit:e=>{e.preventDefault(),r!==`done`&&u(e.currentTarget)
},children:[G(gi,{name:`disposition`,label:J(`finish.result`),choices:a,text:o.value,hint:n&&s(n),onText:e=>{o.value=e,i.value=``
},trouble:i.value}),G(ea,{label:J(`finish.note`),name:`note`,lines:2,value:c.value,onInput:({currentTarget:e})=>c.value=e.value}),e.hasModel&&G(ff,{session:e.session,note:c,isAutomatic:r===`wrap-up`}),G(p,{type:`submit`,primary:!0,icon:he,disabled:l,children:[l?tt(`talk.sending`):J(`finish.go`),` `,G(`kbd`,{children:Y(`finish`)})]}),I(t)?.inbox&&G(`div`,{class:`row`,children:[G(p,{bare:!0,small:!0,disabled:l,popovertarget:`finish-menu`,onClick:()=>e.complete({dismiss:!0}),children:J(`finish.noReply`)}),G(p,{bare:!0,small:!0,icon:ge,disabled:l,popovertarget:`finish-menu`,onClick:()=>e.complete({spam:!0}),children:J(`finish.spam`)})]})]})}
function th({desk:e,one:t}){let{phase:n,isClosed:r,audience:i,invitedAs:a,service:o,completing:s}=t.facts.value
;return n===`taking`?G(`p`,{class:`done`,children:J(`done.taking`,{name:A(t.name)})}):n===`wrap-up`&&i===`all`&&!a?G(`div`,{class:`done wrap-up`,children:[G(`p`,{children:J(`done.file`)}),G(eh,{one:t})]}):s?G(ah,{desk:e,one:t,text:Q(s.outcome===`spam`?`done.spam`:`done.closed`),children:G(p,{disabled:e.pulling.value.has(t.session),onClick:()=>void nh(e,t),children:Q(`undo`)})},`completing`):r?G(B,{children:[me()&&G(np,{desk:e,one:t}),G(rh,{desk:e,one:t})]}):o?G(ih,{desk:e,one:t}):null}
async function nh(e,{session:t,facts:n,model:r}){if(await e.pull(t,n.peek().inbox?.assignee),fr(n.peek().channel)?.kind!==`email`)return;let i=uo(r.events.peek(),e=>r.isMine(e))
;for(let e
 of i)r.thread.post({op:`retract`,seq:e})
}
function rh({desk:e,one:t}){let n={session:t.session}
,{disposition:r,phase:i,mergedInto:a}=t.facts.value
,{error:o,run:l}=pi()
,u=L(null)
,d=c(()=>e.board.value?.follow_ups).value
,f=i===`reading`||$.value===`follow_up`
,{data:m,problem:h}=mn(async()=>f?D(`GET /v1/follow-ups/{session}`,{path:n}):null,`${f}`,d)
;if(m.value)return G(tp,{desk:e,...n,title:J(`followUp.${m.value.entry.reason}`),reach:h.value?void 0:m.value.reach,problem:h.value?.details,onClose:()=>e.choose(null)});if(a)return G(ah,{desk:e,one:t,text:Q(`done.merged`),children:!e.only&&G(p,{onClick:()=>e.choose(a),children:Q(`merge.open`)})});if(u.value)return G(tp,{desk:e,...n,reach:u.value,isReopening:!0,onClose:()=>u.value=null});let g=async()=>u.value=await D(`GET /v1/records/{session}/reach`,{path:n})
;return G(ah,{desk:e,one:t,text:r?J(`done.as`,{result:A(s(r))}):J(`done.done`),children:[!e.only&&G(p,{onClick:()=>void l(g),children:Q(`reopen`)}),G(or,{text:o.value})]})}
function ih({desk:n,one:r}){let{session:i}=r
,{parked:a,assigned:o,queue:s,phase:c}=r.facts.value
,l=mn(()=>D(`GET /v1/inbox/{session}`,{path:{session:i}}),i,`${a?.seq} ${o} ${s}`).data.value
,u=l&&[Q(`status.${l.status}`),dm(l)].filter(Boolean).join(` · `)
,d=!!a||l?.status===`parked`
,f=t.value&&!n.only&&(c===`reading`||$.value!==`mine`)
,m=x()&&(d||f||l?.status===`waiting`&&md(l))
,h=e(`inbox`,`watch`,n.isServing)
;return G(ah,{desk:n,one:r,text:a?J(`done.parked`,{due:ut(a.due)}):u??``,children:[f&&G(B,{children:[G(p,{bare:!0,title:J(`done.whyLong`),onClick:()=>r.dialog.value=`routing`,children:J(`done.why`)}),G(`a`,{class:`button`,...h,href:`${h.href}?monitor=${i}`,children:J(`done.coach`)})]}),m&&G(p,{primary:c===`reading`,disabled:n.pulling.value.has(i),onClick:()=>void n.pull(i,o),children:d?J(`workbin.resume`):Q(o?`takeOver`:`take`)})]})}
function ah({desk:e,one:t,text:n,children:r}){let i=tn(null)
,a=t.facts.value.phase===`done`
;return W(()=>{a&&document.activeElement===document.body&&i.current?.querySelector(`button`)?.focus()
},[]),G(`div`,{ref:i,class:`done row`,children:[G(`span`,{class:`grow`,children:n}),a&&G(oh,{desk:e,one:t,primary:!0}),a&&G(p,{onClick:()=>e.close(t.session),children:J(`done.close`)}),r]})}
function oh({desk:e,one:t,primary:n=!1}){let r=e.conversations.value.get(e.order.value.waiting[0]??``)
,i=e.lists.listed.value.filter(({session:e,status:n})=>e!==t.session&&n===`open`)
,a=i.find(({session:t})=>t===e.lists.near(1))??i[0]
,o=r??(a&&{session:a.session,name:M(a.nick,a.session)})
;return!o||e.only?null:G(p,{primary:n,small:!n,class:`next`,onClick:()=>e.choose(o.session),children:G(`span`,{class:`cut`,children:J(`done.next`,{name:A(o.name)})})})}
var sh=(e,t)=>{switch(e.type){case`queued`:case`offered`:case`away`:case`back`:case`stopped`:return null;case`identified`:return t.events.peek().find(({type:e})=>e===`identified`)?.seq===e.seq?null:ms(e,t);case`joined`:return e.party.role===`customer`?null:ms(e,t);case`concluded`:return e.agent===gn.value?.agent?null:ms(e,t);case`disposition`:return ms({...e,code:s(e.code)},t);default:return ms(e,t)}}
,ch=36e5
,lh=8
,uh=720*ch
;function dh(e){let t=new Date(e+2*ch-1).setMinutes(0,0,0)
,n=t=>{let n=new Date(e)
;return n.setDate(n.getDate()+t),n.setHours(lh,0,0,0)}
,r=(8-new Date(e).getDay())%7
;return[t,n(1),n(r>1?r:r+7)]}
var fh=e=>new Date(e-new Date(e).getTimezoneOffset()*6e4).toISOString().slice(0,16)
;function ph({one:e}){return G(_e,{label:J(`park.go`),icon:E,worded:!0,children:[G(`p`,{class:`small-text soft`,children:J(`park.hint`)}),dh(R.value).map((t,n)=>G(p,{bare:!0,disabled:e.isPending(`park`),"aria-label":J(`park.until`,{due:ut(t,R.value)}),onClick:()=>e.park({due:new Date(t).toISOString()}),children:ut(t,R.value)},n)),G(p,{bare:!0,icon:dr,onClick:()=>e.dialog.value=`park`,children:J(`park.options`)})]})}
var mh=e=>z.value?.agents.filter(({units:t,disabled:n})=>t.includes(e)&&!n)??[]
;function hh({agent:e,nick:t},n){let r=n.some(n=>n.agent!==e&&[n.agent,n.nick].map(N).includes(N(t)))
;return t&&!r?t:e}
var gh=e=>e.split(/(?:^|[\s(,;])@(?=\S)/).slice(1)
;function _h(e,t){let n=gh(e).map(N).flatMap(e=>{let n=t=>t!==``&&e.startsWith(N(t))&&!/^[-_.@]?[\p{L}\p{N}]/u.test(e.slice(N(t).length))
;return t.filter(({agent:e,nick:t})=>n(e)||n(t)).flatMap(e=>[e.agent,hh(e,t)].filter(n).map(({length:t})=>({agent:e.agent,length:t}))).sort((e,t)=>t.length-e.length)[0]?.agent??[]})
;return[...new Set(n)]}
var eg={mentions:20,words:5}
,tg=(e,t)=>gh(e).slice(0,eg.mentions).flatMap(e=>{let n=e.match(/[\p{L}\p{M}\p{N}]+/gu)?.slice(0,eg.words)??[]
,r=n.map((e,t)=>n.slice(0,t+1).join(` `))
;return r.filter((e,n)=>r.slice(0,n).every(t))})
,ng=e=>/(?:^|[\s(,;])@(\S*|\S+(?: [^\s@]*){1,4})$/.exec(e)?.[1]
;function rg(e,t){if(!e.includes(` `))return t;let n=N(e)
;return e.endsWith(` `)&&t.some(({agent:e,nick:t})=>e===n||N(t)===n)?[]:t.filter(({nick:t})=>` ${N(t)}`.includes(` ${n}${e.endsWith(` `)?` `:``}`))}
var ig=`agent `
,ag=`queue `
,og=`step `
,sg=e=>(I(e)?.steps??[]).map(({step:e,title:t})=>({value:og+e,label:t,group:J(`transfer.step`)}))
,cg=`transfer`
;function lg({one:e}){let t=L(``)
,n=L(``)
,r=e.draft(`transfer`)
,i=L(!0)
,a=L(!1)
,o=na(t.value,a.value)
,s=ef(z.value,gn.value?.agent)
,c=e=>s.filter(({value:t})=>t.startsWith(e))
,l=[...c(ag),...sg(e.facts.value.service),...c(ig)]
,u=l.some(({value:e})=>e.startsWith(og))
,d=a=>{let o=new FormData(a)
,s=String(o.get(`target`)??``).trim()
,c=_(l,s)??l.find(({value:e})=>e.slice(6).toLowerCase()===s.toLowerCase())
;if(l.length&&!c){let e=l.map(({label:e})=>A(e)).slice(0,8)
;n.value=J(`transfer.unknown`,{name:A(s),names:e.join(`, `)});
return}let u=function(e,t){return e.startsWith(og)?{step:e.slice(5),return:t}:e.startsWith(ig)?{agent:e.slice(6)}:{queue:e.slice(6)}}(c?.value??`${o.get(`kind`)} ${s}`,i.value)
;e.forget(`transfer`),r.value.trim()&&e.model.thread.post({op:`note`,text:r.value.trim()}),e.model.thread.post({op:`transfer`,...u}),r.value=``,t.value=``,n.value=``,a.closest(`[popover]`)?.hidePopover()
}
;return G(_e,{id:cg,label:J(`transfer.go`),icon:ir,worded:!0,form:!0,onToggle:e=>{a.value=e,e||([t.value,n.value]=[``,``])
},children:G(`form`,{class:`transfer`,onSubmit:e=>{e.preventDefault(),d(e.currentTarget)
},children:[!z.value&&G(ea,{label:J(`transfer.kind`),name:`kind`,choices:[{value:`queue`,label:J(`transfer.queue`)},{value:`agent`,label:J(`transfer.colleague`)}]}),G(gi,{name:`target`,label:J(u?`transfer.toOrStep`:z.value?`transfer.to`:`transfer.name`),empty:o,choices:l,text:t.value,onText:e=>{t.value=e,n.value=``
},trouble:n.value}),G(`p`,{class:`availability`,role:`status`,children:_(s,t.value)?.warning}),_(l,t.value)?.value.startsWith(og)&&G(`label`,{class:`row`,children:[G(`input`,{type:`checkbox`,checked:i.value,onChange:({currentTarget:e})=>i.value=e.checked}),J(`transfer.return`)]}),G(ea,{label:J(`transfer.note`),name:`word`,lines:2,value:r.value,onInput:({currentTarget:e})=>r.value=e.value}),e.hasModel&&a.value&&G(ff,{session:e.session,note:r,isAutomatic:!0,isTemporary:!0}),G(p,{type:`submit`,primary:!0,children:J(`transfer.go`)})]})})}
var ug=30
;function dg({inbox:e,unit:t,service:n},r){let i=e?.assignee
,a=(e,t,n,r)=>({value:e,label:t,status:n,request:r})
,o=mh(t).filter(({agent:e})=>e!==r&&e!==i)
,s=z.value?.queues.filter(e=>e.unit===t)??[]
;return[...i===r?[]:[a(r,J(`assign.me`),``,{op:`pull`,...i&&{from:i}})],...o.map(e=>a(e.agent,mi(e),nn(e)||(e.state===`signed_out`?J(`invite.signedOut`):``),{op:`transfer`,agent:e.agent})),...s.map(({queue:e})=>a(e,q(e),J(`assign.queue`),{op:`transfer`,queue:e})),...(I(n)?.steps??[]).map(({step:e,title:t})=>a(e,t,J(`transfer.step`),{op:`transfer`,step:e}))]}
function fg({one:e,me:t}){let n=L(``)
,r=L(!1)
,i=na(n.value,r.value,e.facts.value.unit)
,a=e.facts.value.inbox?.assignee
,o=dg(e.facts.value,t)
,s=lt(o,n.value).slice(0,ug)
;return G(_e,{id:cg,class:`assign`,label:J(`assign.title`),text:a?F(a):J(`assign.go`),icon:oi,worded:!0,onToggle:e=>{r.value=e,e||(n.value=``)
},children:[G(`input`,{class:`field`,"aria-label":J(`assign.find`),placeholder:J(`assign.find`),value:n.value,onInput:({currentTarget:e})=>n.value=e.value,onKeyDown:t=>{let[n]=lt(o,t.currentTarget.value)
;t.key===`Enter`&&!t.isComposing&&n&&(t.preventDefault(),b(cg),e.request(n.request))
}}),s.map(({label:t,status:n,request:r})=>G(p,{bare:!0,onClick:()=>e.request(r),children:[G(`bdi`,{class:`cut`,children:t}),` `,G(`span`,{class:`soft small-text`,children:n})]},JSON.stringify(r))),s.length===0&&G(`p`,{class:`soft`,children:i})]})}
function pg({one:e,isServing:t}){return G(_e,{label:J(`more.title`),icon:ui,children:[t&&G(p,{bare:!0,onClick:()=>e.model.thread.post({op:`close`}),children:J(`more.close`)}),G(p,{bare:!0,onClick:()=>e.leave(),children:J(t?`more.leave`:`more.leaveCoaching`)})]})}
function mg({desk:e}){let t=e.order.value.waiting.length
;return e.only?null:G(p,{bare:!0,small:!0,class:`back`,"aria-label":J(`sheet.back`,{count:t}),onClick:()=>e.choose(null,!1),children:[G(ln,{class:`back-arrow`}),t||``]})}
function hg({desk:e,one:r,onPerson:i}){let{phase:a,invitedAs:o,inbox:s,isClosed:c,data:l}=r.facts.value
,u=X(r.facts.value)
,{value:d}=r.model.events
,f=O(()=>l[`customer.subject`]||ao(d).text,[d])
,m={name:``,identifiers:[],channel:_a(d),forward:{model:r.model,subject:l[`customer.subject`]??``}}
;return G(`header`,{children:[G(mg,{desk:e}),G(`div`,{class:`grow`,children:[G(`h2`,{class:`cut`,dir:`auto`,children:r.name}),G(`p`,{class:`topic cut`,dir:`auto`,title:f,children:f})]}),G(`div`,{class:`actions`,children:[u&&!s&&x()&&G(p,{bare:!0,small:!0,icon:dt,iconLabel:J(`invite.go`),title:J(`invite.long`),onClick:()=>r.dialog.value=`invite`}),u&&fa(z.value?.channels,m).length>0&&G(p,{bare:!0,small:!0,icon:n,iconLabel:mo(`email.forward`),onClick:()=>e.newMessage.value=m}),u&&s&&me()&&fr(m.channel)?.kind===`email`&&G(p,{bare:!0,small:!0,icon:hn,iconLabel:Q(`merge`),title:Q(`merge.title`),onClick:()=>r.dialog.value=`merge`}),u&&s&&G(fg,{one:r,me:e.agent}),!s&&(u||a===`reading`&&!c&&t.value)&&G(lg,{one:r}),r.canPark&&G(ph,{one:r}),u&&s&&G(p,{bare:!0,small:!0,icon:ge,"aria-label":J(`finish.spam`),onClick:()=>r.complete({spam:!0}),children:Q(`spam`)}),u&&G(gm,{one:r}),a===`open`&&o&&G(p,{small:!0,onClick:()=>r.leave(),children:J(`colleague.leave.${o}`)}),a===`open`&&!o&&!s&&G(pg,{one:r,isServing:u})]}),G(p,{small:!0,class:`fold`,icon:ia,iconLabel:J(`person.title`),onClick:i})]})}
function gg({one:e,past:t}){return G(B,{children:[G(`p`,{class:`notice quiet`,children:[G(`span`,{class:`grow`,children:J(`past.title`,{service:T(t.service),day:_i(t.started)})}),G(p,{small:!0,onClick:()=>e.past.value=null,children:J(`past.back`)})]}),G(_g,{session:t.session,through:e.through},t.session)]})}
function _g({session:e,through:t}){let n=L(null)
,r=L(``)
;return W(()=>(hs(e,t).then(e=>n.value=e,e=>r.value=e instanceof tr?nr(e.details):String(e)),()=>n.peek()?.dispose()),[e]),n.value?G(oo,{model:n.value,describe:sh,through:t}):G(`p`,{class:`roll waits`,role:`status`,children:r.value||J(`past.loads`)})}
var e_=5
,t_=8e3
;function n_(e,t){let n=L(``)
,r=t.length>0?document.querySelector(`#write`):null
,i=r?.value===e.value?r.selectionStart:e.value.length
,a=n.value===e.value?void 0:ng(e.value.slice(0,i))
,o=a===void 0?[]:lt(rg(a,t).map(e=>({...e,value:e.agent,label:e.nick||e.agent})),a).slice(0,e_)
,s=n=>{r&&n&&(r.setRangeText(`${hh(n,t)} `,i-(a?.length??0),i,`end`),e.value=r.value,c.moveTo(0))
}
,c=m({id:`mentions`,count:o.length,picks:({key:e})=>e===`Enter`||e===`Tab`,onPick:e=>s(o[e]),onDismiss:()=>n.value=e.value})
;return{onKey:e=>o.length>0&&!e.isComposing&&!e.altKey&&c.onKey(e),suggestions:o.length>0&&G(`div`,{id:`mentions`,class:`menu choices`,role:`listbox`,"aria-label":J(`mention.title`),children:o.map((e,t)=>G(`div`,{...c.option(t),children:[G(`bdi`,{children:e.label}),` `,G(`span`,{class:`soft small-text`,children:e.agent})]},e.agent))}),list:c.activeId?{id:`mentions`,row:c.activeId}:void 0}}
function r_({one:{model:e},me:t}){let n=e instanceof ee?Object.entries(e.composing.value):[]
,r=new Set([...n.filter(([,e])=>R.value-e<t_).map(([e])=>e),...[...e.typists.value.keys()].flatMap(t=>e.party(t)?.agent??[])])
;r.delete(t);
let i=[...r].map(e=>A(F(e))).join(`, `)
;return G(`div`,{"aria-live":`polite`,children:i&&G(`p`,{class:`notice replying`,children:J(`sheet.replying`,{names:i,count:r.size})})})}
var i_=e=>JSON.parse(e)
;function a_({name:e}){return G(`p`,{class:`row grow`,children:[G(le,{}),G(`span`,{class:`cut`,dir:`auto`,children:e})]})}
function o_({file:e}){return e.value?G(`div`,{class:`row attached`,children:[G(a_,{name:i_(e.value)[1]}),G(p,{bare:!0,small:!0,iconLabel:J(`responses.noFile`),icon:j,onClick:()=>e.value=``})]}):null}
var s_={choices:5,letters:24}
;function c_(e,t){if(e)return JSON.parse(e);let n=t.split(`
`).map(e=>e.trim()).filter(Boolean)
;if(n.length)return{type:n.length<=s_.choices&&n.every(e=>e.length<=s_.letters)?`quick_replies`:`list`,items:n.map((e,t)=>({id:String(t+1),title:e}))}}
function l_({shown:e,lines:t,isOpen:n}){let r=c_(e.value,t.value)
;return!r&&!n.value?null:G(`div`,{class:`beside`,children:[e.value&&r?G(tc,{content:r}):G(`textarea`,{name:`choices`,class:`field`,dir:`auto`,rows:3,"aria-label":J(`choices.lines`),placeholder:J(`choices.lines`),value:t.value,ref:e=>{e&&!t.peek()&&e.focus()
},onInput:({currentTarget:e})=>{t.value=e.value
}}),G(p,{bare:!0,small:!0,iconLabel:J(`choices.drop`),icon:j,onClick:()=>{e.value=``,t.value=``,n.value=!1
}})]})}
var u_=e=>e.match(/(?:^|\n)\/([^\n/]*)$/)?.[1]??null
,d_=(e,t)=>e.replace(/\/[^\n/]*$/,()=>t)
,f_=class{constructor(e){this.found=H(null),this.at=H(0),this.typed=null,this.answer=Promise.resolve(),this.session=e
}
look(e){e!==this.typed&&(this.typed=e,this.at.value=0,e===null?this.found.value=null:this.answer=this.ask(e))
}
async take(){return await this.answer,this.found.value?.[this.at.value]}
async ask(e){let{responses:t}=await D(`GET /v1/responses`,{query:{session:this.session,q:e}}).catch(()=>({responses:[]}))
;e===this.typed&&(this.found.value=t)
}
}
,p_=`responses`
;function m_(e,{text:t,shown:n,file:r,isOn:i}){let a=O(()=>new f_(e),[e])
,o=i?u_(t.value):null
;W(()=>a.look(o),[a,o]);
let s=O(()=>{let e=!1
,i=!1
,o=async()=>{e=!0,a.look(u_(t.peek()));
let o=await a.take()
;o&&(t.value=d_(t.peek(),o.text),n.value=o.content?JSON.stringify(o.content):``,o.file&&(r.value=JSON.stringify([o.name,o.file]))),o&&i&&setTimeout(()=>document.querySelector(`#write`)?.form?.requestSubmit()),e=!1,i=!1
}
;return(t,n)=>{n&&e?i=!0:o()
}},[a,t,n,r,i])
,c=a.found.value?.length??0
,l=m({id:p_,count:c,at:a.at,picks:ns,onPick:s,followsPointer:!0})
;return{finder:a,list:l,onKey:e=>i&&u_(t.peek())!==null&&a.found.peek()?.length!==0&&l.onKey(e)}}
function h_({found:e,list:t,customer:n,channel:r}){let i=e[t.active]
;return G(`div`,{class:`responses`,children:[G(`div`,{id:p_,role:`listbox`,"aria-label":J(`responses.title`),class:`found`,children:[e.map((e,n)=>G(`div`,{class:`response`,...t.option(n),children:[G(`b`,{class:`cut`,dir:`auto`,children:e.shortcut??e.name}),G(`span`,{class:`cut soft`,dir:`auto`,children:e.text})]},e.name)),!e.length&&G(`p`,{class:`soft`,children:J(`responses.none`)})]}),i&&G(g_,{one:i,customer:n,channel:r})]})}
function g_({one:{text:e,content:t,file:n},customer:r,channel:i}){let a=i?.capabilities&&ca(e,t,i.capabilities)
;return G(`div`,{class:`preview`,children:[G(`p`,{class:`small-text soft`,children:J(`responses.seen`,{name:r})}),!a&&G(`div`,{class:`message mine last`,children:G(`div`,{class:`what`,children:[G(rs,{text:t?ds(e,t):e,markdown:!i}),t&&G(tc,{content:t}),n&&G(a_,{name:n})]})}),i&&G(ua,{channel:i,text:e,content:t,hasFile:!!n}),G(`p`,{class:`small-text soft how`,children:[G(`kbd`,{children:`↑`}),` `,G(`kbd`,{children:`↓`}),` `,J(`commands.choose`),` `,G(`kbd`,{children:`Enter`}),` `,J(`responses.take`)]})]})}
function __({desk:e,one:t,name:n,channel:r}){let{audience:i,inbox:a,unit:o,service:s,phase:c}=t.facts.value
,l=c!==`open`
,u=l||i!==`all`
,d=u?`staff`:t.to.value
,f=d===`staff`
,m=r?.kind===`email`&&!f
,h=A(n)
,g=L(!1)
,_=t.draft(d)
,[v,y,b]=[t.draft(`content`),t.draft(`choices`),t.draft(`file`)]
,{finder:x,list:S,onKey:ee}=m_(t.session,{text:_,shown:v,file:b,isOn:!f})
,te=x.found.value
,C=t.draft(`quote`)
,ne=so(r)
,w=f?null:ne
,T=r?.templates.length&&!f?()=>t.dialog.value=`template`:void 0
,re=f?void 0:c_(v.value,y.value)
,ie=t.canPark&&!f&&!w
,ae=!!a&&ie
,oe=f&&(a||I(s)?.inbox)
;sn(e=>oe?[``,...tg(_.value,e)]:[],o);
let E=oe?mh(o).filter(({agent:t})=>t!==e.agent):[]
,se=n_(_,E)
,D=_h(_.value,E).map(F).join(`, `)
,ce=tn(null)
,k=e=>{ce.current=e,document.querySelector(`#write`)?.form?.requestSubmit(),ce.current=null
}
,ue=function(e){let t=e.draft(`began`)
,n=e.draft(`all`).value.trim()!==``
;return rt(()=>{t.value=n?t.value||String(e.lastShown):``
}),()=>Math.min(Number(t.value)||1/0,e.lastShown)}(t)
,de=O(ue,[t.dialog.value])
,M=e=>a&&!f?{unless_answered:!0,after:e}:void 0
;rt(()=>{e.wantsToWrite&&document.getElementById(`write`)?.focus()
},[]);
let fe=e=>{t.fresh.value=void 0;
let n=_h(e,E)
;if(f&&(a||l||n.length>0))return void t.model.thread.post({op:`note`,text:e,mentions:n});let i=ue()
,o=m&&r.cc?{cc:da(t.model,t.facts.value.data)}:{}
,s=C.value&&!f?{reply_to:Number(C.value)}:{}
,c=t.model.send(function(e,t){return!t||![`quick_replies`,`list`].includes(t.type)||ds(e,t)!==e?e:`${e}
${is(t.items.map(({title:e=``})=>e))}`}(e,re),{audience:d,...s,...M(i),...o,...re?{content:re}:{}})
;f||(b.value&&t.model.files?.addFromResponse(...i_(b.value),M(i)),ce.current&&t.afterSending(c,ce.current,i),t.draft(`began`).value=``,C.value=``,b.value=``,v.value=``,y.value=``,g.value=!1)
}
;return rt(()=>{u&&(t.to.value=t.draft(`staff`).value?`staff`:`all`)
},[u,_.value]),G(`div`,{class:`writes`,children:[w&&G(aa,{obstacle:w,onTemplate:T}),t.hasModel&&!te&&!l&&G(df,{one:t,onSend:f||w?void 0:fe}),te&&G(h_,{found:te,list:S,customer:h,channel:r}),G(r_,{one:t,me:e.agent}),se.suggestions,G(as,{id:`write`,class:f?`whispers`:``,draft:_,onKey:e=>{if(se.onKey(e)||ee(e)||m&&!e.altKey&&!e.ctrlKey&&!e.metaKey)return!0;if(ns(e)&&(w||e.target.form?.reportValidity()===!1))return e.preventDefault(),!0;let t=e.isComposing?void 0:dc(e)?.name
;return!(t===`sendAndPark`&&ie)&&!(t===`sendAndComplete`&&ae)?!1:(e.preventDefault(),k(t===`sendAndPark`?`park`:`conclude`),!0)},list:S.activeId?{id:p_,row:S.activeId}:se.list,disabled:w===`optedOut`,hint:f?J(E.length?`mention.hint`:`write.whisperHint`):m&&!ld()?mo(`email.hint`):tt(`write.hint`),onSend:fe,onTyping:n=>{f||e.socket.send({op:`typing`,session:t.session,on:n})
},before:G(B,{children:[G(`div`,{class:`row`,children:[G(`fieldset`,{class:`switch`,children:[G(`legend`,{class:`unseen`,children:J(`write.to`)}),!u&&G(e1,{one:t,to:`all`,label:J(`write.toCustomer`,{name:h})}),G(e1,{one:t,to:`staff`,label:J(`write.toColleagues`),isOnly:u})]}),G(`span`,{class:`grow`}),f&&G(`span`,{class:`small-text soft cut`,children:D?J(`mention.notifies`,{names:D}):J(`write.unseen`,{name:h})})]}),!f&&G(la,{model:t.model,channel:r,data:t.facts.value.data}),C.value&&!f&&G(`div`,{class:`row quoting`,children:[G(ga,{model:t.model,seq:Number(C.value)}),G(p,{bare:!0,small:!0,icon:j,iconLabel:mo(`quote.drop`),onClick:()=>C.value=``})]})]}),after:G(B,{children:[!f&&G(l_,{shown:v,lines:y,isOpen:g}),!f&&G(o_,{file:b}),r&&!f&&!w&&G(B,{children:[G(ua,{channel:r,text:_.value,content:re,hasFile:b.value!==``}),G(ro,{channel:r,text:_.value,content:re})]}),G(`div`,{class:`row tools`,children:[!w&&!l&&G(ec,{model:t.model,audience:d,guard:()=>M(ue()),low:!0}),!f&&w!==`optedOut`&&G(B,{children:[G(p,{bare:!0,small:!0,icon:fn,iconLabel:J(`responses.open`),onClick:()=>{te||(_.value+=_.value?`
/`:`/`),document.getElementById(`write`)?.focus()
}}),G(p,{bare:!0,small:!0,iconLabel:J(`choices.open`),icon:it,"aria-pressed":g.value,onClick:()=>g.value=!g.value})]}),T&&!w&&G(p,{bare:!0,small:!0,icon:le,iconLabel:mo(`template.title`),onClick:T}),G(`span`,{class:`grow small-text soft cut key-hint`,children:!u&&!ie&&!w&&J(f?`write.back`:`write.how`,{key:Y(`whisper`)})}),ie&&G(p,{bare:!0,small:!0,class:`send-and-park`,title:Y(`sendAndPark`),onClick:()=>k(`park`),children:G(`span`,{class:`cut`,children:J(`park.send`)})}),ae&&G(p,{bare:!0,small:!0,class:`send-and-park`,title:Y(`sendAndComplete`),onClick:()=>k(`conclude`),children:G(`span`,{class:`cut`,children:J(`finish.send`)})}),G(p,{type:`submit`,primary:!0,small:!0,class:`send`,disabled:w!==null,children:[f?J(`write.whisper`):tt(`write.send`),` `,G(fi,{mirror:!0})]})]})]})}),r&&t.dialog.value===`template`&&G(pa,{templates:r.templates,onSend:e=>t.model.thread.post({op:`send`,...e,...M(de)}),onClose:()=>t.dialog.value=null})]})}
function e1({one:e,to:t,label:n,isOnly:r}){return G(`label`,{children:[G(`input`,{type:`radio`,name:`audience`,value:t,checked:r||e.to.value===t,onChange:()=>e.to.value=t}),t===`staff`&&G(ne,{size:`small`}),G(`span`,{class:`cut`,children:n})]})}
var t1={transfer:`transfer.go`,conclude:`finish.go`,leave:`more.leave`,close:`more.close`,pull:`assign.me`,accept:`offer.accept`,consult:`invite.go`,end_consult:`colleague.remove`,park:`park.go`,tags:`tags.title`}
,n1=(e,{frame:t})=>t.op===`consult`||t.op===`transfer`?cf(e):nr(e)
;function r1(e){let t=t1[e.frame.op]
;return co(e)??(t?J(t):e.frame.op)}
var i1=`conversation-tags`
;function a1({desk:e,one:t,onPerson:n}){let{model:r}=t
,{service:i,queue:a,phase:o,thread:s,audience:c,data:l,wasMentioned:u,isClosed:d}=t.facts.value
,f=io(r)
;s1(t);
let p=o===`open`&&c===`all`
,m=e=>{t.to.value=`all`,t.draft(`quote`).value=String(e),document.getElementById(`write`)?.focus()
}
,{name:h}=t
,g=X(t.facts.value)
,_=g&&t.facts.value.inbox?.reply_due
,v=()=>t.dialog.value=null
,y=$.value===`all`&&!e.isActive(t.session)&&P.value.q
,b=[i&&T(i),a&&q(a)].filter((e,t,n)=>e&&n.indexOf(e)===t)
;return G(`section`,{class:`sheet`,"aria-label":J(`sheet.title`,{name:h}),children:[G(hg,{desk:e,one:t,onPerson:n}),G(`div`,{class:`about`,children:[G(ma,{channel:t.facts.value.channel}),f?.kind===`email`&&G(`bdi`,{class:`address cut`,children:sa(f.address)}),ur(l)&&G(`span`,{class:`left-message`,children:J(`sheet.leftMessage`)}),G(`span`,{class:`soft cut`,children:b.join(`, `)}),G(c1,{desk:e,one:t}),G(`span`,{class:`grow`}),_&&G(`span`,{class:`soft`,children:J(`sheet.replyDue`,{due:ut(_)})})]}),y&&G(sp,{one:t,q:y}),s&&G(pp,{one:t,thread:s}),t.past.value?G(gg,{one:t,past:t.past.value}):G(oo,{model:r,describe:o===`reading`?ms:sh,canWrite:p||!!t.facts.value.completing,onQuote:p&&f?.capabilities?.quotes?m:void 0,Below:t.hasModel?pf:void 0,unread:t.fresh.value,pinned:t.pinned.value,through:t.through,children:[G(ls,{model:r}),G(cs,{model:r,explain:n1,describeWrite:r1,onEdit:(e,n)=>t.writeAgain(e,n),actions:e=>G(u1,{one:t,entry:e})}),G(os,{model:r,explain:nr})]}),G(d1,{desk:e,one:t}),o!==`open`&&G(th,{desk:e,one:t}),(o===`open`||u&&!d)&&G(o1,{desk:e,one:t,channel:f}),o===`done`&&t.isHeld&&G(eh,{one:t}),g&&t.dialog.value===`invite`&&G(lf,{one:t,onClose:v}),g&&t.dialog.value===`park`&&G(gf,{one:t,onClose:v}),g&&f&&t.dialog.value===`merge`&&G(rp,{desk:e,one:t,address:f.address,onClose:v}),t.dialog.value===`routing`&&G(ip,{session:t.session,name:h,onClose:v})]})}
function o1({desk:e,one:t,channel:n}){let r=(fr(t.facts.value.channel)?.kind??`email`)===`email`
;return n===void 0&&r?G(`p`,{class:`done`,children:Q(`loading`)}):G(__,{desk:e,one:t,name:t.name,channel:n??null})}
function s1(e){let{last:t,customer:n,inbox:r,channel:i}=e.facts.value
,a=(r||i)&&t?.by===n?t.seq:0
;W(()=>{let t=requestAnimationFrame(()=>{let t=document.querySelector(`.sheet .log [data-seq="${a}"]`)
,n=t?.closest(`.roll`)
;!t||!n||e.pinned.peek()||t.clientHeight<n.clientHeight/2||t.getBoundingClientRect().top>=n.getBoundingClientRect().top||(n.dispatchEvent(new Event(`scroll`)),t.scrollIntoView(),n.dispatchEvent(new Event(`scroll`)))
})
;return()=>cancelAnimationFrame(t)},[a])
}
function c1({desk:e,one:t}){let{tags:n,unit:r,phase:i,isClosed:a,completing:o}=t.facts.value
,s=i===`open`||i===`wrap-up`||!!o
;return G(_s,{id:i1,label:J(`tags.title`),addLabel:J(`tags.add`),tags:n,available:h(r),onChange:s?e=>t.request({op:`tags`,...e}):a&&me()?n=>V(`POST /v1/sessions/{session}/tags`,{path:{session:t.session},body:{id:ar(),...n}}).then(()=>t.readLateEvents()).catch(t=>e.trouble.value=gr(t)):void 0})}
var l1=[410,413,422]
;function u1({one:e,entry:t}){let{state:n,tried:r,frame:i,refusal:a}=t
;return i.op===`send`?n===`refused`&&!l1.includes(a?.status??0)?G(p,{small:!0,onClick:()=>e.model.resend(t),children:J(a?.code===`already_answered`?`pending.anyway`:`pending.again`)}):n!==`sending`||r?null:G(p,{bare:!0,small:!0,onClick:()=>e.writeAgain(e.model.withdraw(t),t),children:J(`pending.back`)}):null}
function d1({desk:e,one:t}){let{closesAt:r,phase:i,here:a,customer:o,email:s,inbox:c,parked:l}=t.facts.value
,u=r?Math.max(0,(Date.parse(r)-R.value)/1e3):0
;return ti.value?i===`open`?c&&l?G(`p`,{class:`notice quiet`,children:[G(`span`,{class:`grow`,children:J(`done.parked`,{due:ut(l.due)})}),G(p,{bare:!0,small:!0,onClick:()=>void e.pull(t.session,c.assignee),children:J(`workbin.resume`)}),G(oh,{desk:e,one:t})]}):_c(t.facts.value)?G(`p`,{class:`notice quiet`,children:[G(`span`,{class:`grow`,children:[G(`b`,{children:[Q(`withBot`),`.`]}),` `,Q(`withBot.hint`)]}),G(p,{bare:!0,small:!0,onClick:()=>void e.pull(t.session,null),children:Q(`takeOver`)})]}):el(t.facts.value)?G(`p`,{class:`notice overdue`,children:[G(ta,{}),J(`sheet.overdue`,{name:A(t.name)})]}):r?G(`p`,{class:`notice`,children:J(`sheet.closes`,{time:ni(u)})}):a.get(o)?.away?G(`p`,{class:`notice quiet`,children:[G(s?n:ne,{}),J(s?`sheet.awayEmail`:`sheet.away`,{name:A(t.name),email:A(s?.address??``)})]}):null:null:G(`p`,{class:`notice`,role:`status`,children:[G(ei,{}),G(`span`,{children:[G(`b`,{children:J(`lost.since`,{time:f(_n.value)})}),` `,J(`lost.writeOn`)]})]})}
function f1(e){let{value:t}=e.facts
,n=X(t)&&x()&&!t.inbox
,r=(t.phase===`open`||t.phase===`wrap-up`)&&h(t.unit).length>0
,i=n?t.consults.filter(({agent:e})=>e):[]
;return[n&&{label:J(`invite.long`),icon:dt,key:`invite`,run:()=>e.dialog.value=`invite`},e.canPark&&{label:J(`park.long`),icon:rn,key:`park`,run:()=>e.dialog.value=`park`},r&&{label:J(`tags.add`),icon:cr,key:`tag`,run:()=>b(`conversation-tags`)},...i.flatMap(t=>ad(e,t)).map(({label:e,run:t})=>({label:e,run:t,icon:oi}))].filter(e=>e!==!1).map(e=>({...e,group:`here`}))}
function p1(e){let t={name:``,identifiers:[]}
;return!x()||fa(z.value?.channels,t).length===0?[]:[{group:`others`,label:mo(`new.title`),icon:a,run:()=>e.newMessage.value=t}]}
var m1=[`break`,`lunch`,`after call work`,`training`]
;function h1(e){let t={break:`reason.break`,lunch:`reason.lunch`,"after call work":`reason.after`,training:`reason.training`,no_answer:`reason.noAnswer`}
;return Object.hasOwn(t,e)?J(t[e]):e}
var g1=()=>z.value?.reasons.length?z.value.reasons:m1
;function _1({desk:e,onCommands:t}){let{value:n}=e.own
,{value:r}=e.wanted
,i=n?.state===`ready`
,a=e.socket.state.value===`connected`&&!r
,o=(r??n?.state)===`ready`?J(`own.ready`):J(`own.notReady`)
,s=!i&&n?.reason&&!r?`: ${h1(n.reason)}`:``
,c=et()?fe(e.agent):void 0
,u=c?nn(c):``
,d=!i&&u||`${o}${s}`
,f=L(!1)
;return G(`header`,{children:[G(`span`,{class:`own`,children:[G(p,{id:`ready`,small:!0,"aria-pressed":i,title:J(i?`own.rest`:`own.go`),onClick:()=>{rd(),e.go(i?`not_ready`:`ready`)
},children:[G(`span`,{class:`dot ${i&&a?`on`:``}`}),G(`span`,{class:`cut`,children:a||!n?G(`b`,{children:d}):J(`own.unsure`,{state:d})})]}),G(_e,{label:J(`own.menu`),icon:l,children:[G(p,{bare:!0,onClick:()=>void e.go(`ready`),children:J(`own.ready`)}),g1().map(t=>G(p,{bare:!0,onClick:()=>void e.go(`not_ready`,t),children:[J(`own.notReady`),`: `,h1(t)]},t)),c&&G(p,{bare:!0,onClick:()=>f.value=!0,children:u||J(`away.go`)})]})]}),f.value&&G(_f,{agent:e.agent,onClose:()=>f.value=!1}),G(`span`,{class:`grow`}),p1(e).map(({label:e,run:t})=>G(p,{bare:!0,small:!0,icon:ie,iconLabel:J(`list.compose`),onClick:t},e)),G(p,{bare:!0,small:!0,class:`commands`,icon:hr,onClick:t,children:[G(`span`,{class:`unseen`,children:J(`commands.title`)}),G(`kbd`,{children:Y(`commands`)})]})]})}
function e0({desk:e}){let{state:t,reason:n}=e.own.value??{}
;return t!==`not_ready`||n!==`no_answer`?null:G(`div`,{class:`no-answer`,role:`alert`,children:[G(`p`,{children:J(`own.noAnswer`)}),G(p,{small:!0,disabled:e.wanted.value!==null,onClick:()=>void e.go(`ready`),children:J(`own.go`)})]})}
var t0=()=>document.getElementById(`write`)?.focus()
;function n0(e,t){return[...r0(e,t),...i0(e,t),...a0(e),...p1(e),...function(e){let t=e.lists.assigned.value.filter(({status:e})=>e===`parked`)
,n=(t,n)=>({session:r,nick:i})=>({group:`others`,label:J(t,{name:M(i,r)}),icon:n,run:()=>void e.pull(r)})
;return[...t.map(n(`workbin.resumeWhom`,rn)),...hd(e).map(n(`pull.takeWhom`,E))]}(e)]}
function r0(e,t){let{value:n}=e.current
;if(!n)return[];let{phase:r,inbox:i}=n.facts.value
,a=X(n.facts.value)
;return[a&&{group:`here`,label:J(i?`assign.title`:`transfer.long`),icon:ir,key:`transfer`,run:()=>b(`transfer`)},a&&{group:`here`,label:J(`write.toColleagues`),icon:ne,key:`whisper`,run:()=>function(e){let{value:t}=e.current
;t&&(t.to.value=t.to.value===`staff`?`all`:`staff`),t0()
}(e)},(a||r===`wrap-up`)&&{group:`here`,label:J(`finish.long`),icon:he,key:`finish`,run:o0},...f1(n),a&&!!i&&{group:`here`,label:J(`finish.spam`),icon:ge,run:()=>n.complete({spam:!0})},a&&!i&&{group:`here`,label:J(`more.close`),icon:j,run:()=>n.model.thread.post({op:`close`})},r===`open`&&!i&&{group:`here`,label:J(a?`more.leave`:`more.leaveCoaching`),icon:y,run:()=>n.leave()},{group:`here`,label:J(`person.long`),icon:hi,key:`person`,run:()=>t.showPerson()},r===`done`&&{group:`here`,label:J(`done.close`),icon:j,run:()=>e.close(n.session)}].filter(e=>e!==!1)}
function i0(e,t){let[n]=e.offers.value
,r=n?M(n.nick,n.session):``
;return[n!==void 0&&{group:`self`,label:J(`offer.acceptWhom`,{name:r}),icon:he,key:`accept`,run:()=>e.accept(n)},n!==void 0&&{group:`self`,label:J(`offer.declineWhom`,{name:r}),icon:j,key:`decline`,run:()=>e.decline(n)},{group:`self`,label:J(`own.toggle`),icon:E,key:`ready`,run:()=>function(e){e.go(e.own.value?.state===`ready`?`not_ready`:`ready`)
}(e)},...g1().map(t=>({group:`self`,label:`${J(`own.notReady`)}: ${h1(t)}`,icon:E,run:()=>void e.go(`not_ready`,t)})),...Object.keys(td).filter(e=>e!==nd.value).map(e=>({group:`self`,label:J(`sound.${e}`),icon:g,run:()=>function(e){nd.value=e,ed.set(`loudness`,e),lu(td[e])
}(e)})),{group:`self`,label:J(`keys.title`),icon:it,key:`keys`,run:t.showKeys},{group:`self`,label:J(`own.signOut`),icon:fi,run:()=>void lr()}].filter(e=>e!==!1)}
function a0(e){let t=t=>()=>{let n=e.lists.near(t)
;n&&e.choose(n)
}
,n=e.held.value.map(t=>{let{last:n}=t.facts.value
,r=n?`, ${n.text.slice(0,60)}`:``
;return{group:`others`,label:`${t.name}${r}`,icon:st,run:()=>e.choose(t.session)}})
;return[{group:`others`,label:J(`keys.next`),icon:l,key:`next`,run:t(1)},{group:`others`,label:J(`keys.previous`),icon:ra,key:`previous`,run:t(-1)},...n,...e.lists.assigned.value.map(({session:t,nick:n,subject:r})=>({group:`others`,label:[M(n,t),r].filter(Boolean).join(`, `),icon:st,run:()=>e.choose(t)})),...cd.map(e=>({group:`others`,label:Q(`view.go`,{name:Q(`view.${e}`)}),icon:it,run:()=>K(ud(e),{step:!0})}))]}
function o0(){let e=document.getElementById(mm)
;e?.contains(document.activeElement)?_m():e?.checkVisibility()?e.querySelector(`input`)?.focus():b(hm)
}
function s0({name:e,nth:t},n,r){let i={commands:r.showCommands,write:t0,part:c0}
;if(i[e])return i[e](),!0;if(e===`nth`&&t){let e=n.lists.near(t,!0)
;return e&&n.choose(e),e!==void 0}let a=n0(n,r).find(({key:t})=>t===e)
;return a?.run(),a!==void 0}
function c0(){let e=[document.querySelector(`.line.here`)?`.line.here`:`#ready`,`.roll`,`#write`,`.side button, .side input`].map(e=>document.querySelector(e)).filter(e=>e?.checkVisibility())
;e[(e.findIndex(e=>e?.closest(`aside, .roll, .composer`)?.contains(document.activeElement))+1)%e.length]?.focus()
}
function l0({desk:e}){let{value:t}=e.newMessage
;return t?G(ha,{recipient:t,onStarted:t=>e.showAssigned(t),onClose:()=>e.newMessage.value=null}):null}
function u0({desk:e}){return e.trouble.value?G(`p`,{class:`toast`,role:`alert`,children:[e.trouble.value,G(p,{bare:!0,small:!0,icon:j,iconLabel:J(`trouble.close`),onClick:()=>e.trouble.value=``})]}):null}
function d0({one:e}){let{nick:t,contact:n,data:r}=e.facts.value
,{name:i}=e
,a=Object.entries(n).filter(([e,n])=>e!==`name`||n!==t)
;return G(`section`,{class:`contact-section`,children:[G(`div`,{class:`row who`,children:[G(ct,{name:i,class:`big`}),G(`div`,{class:`grow`,children:[G(`h2`,{dir:`auto`,children:i}),G(f0,{facts:e.facts.value})]})]}),G(`dl`,{class:`facts`,children:[...a,...Object.entries(r)].map(([e,t])=>G(ts,{name:e,value:t},e))})]})}
function f0({facts:{identity:e,link:t}}){let n=e!==``||t?.verified
;return G(`p`,{class:`small-text soft row`,children:[n?G(cn,{size:`small`,class:`proved`}):G(hi,{size:`small`}),G(`span`,{class:`cut`,children:e?J(`person.proved`,{identity:A(e)}):J(n?`person.verified`:`person.said`)})]})}
function p0({desk:e,one:n}){let{link:r,nick:i,unit:a,contact:o,data:s,phase:c,channel:l,invitedAs:u,isClosed:d,inbox:f}=n.facts.value
,{session:p}=n
,m=n.through!==``
,h=m||!t.value?p:``
,g=ho(r?.contact_id??p,h,`${r?.seq} ${f?.assignee} ${c===`reading`}`)
,_=r?.previous
,{value:v}=g.profile.data
,y=l!==``&&!v&&!!g.profile.problem.value
,{data:b}=mn(async()=>y?eo(p):null,`${p} ${y}`)
,x=b.value?.address
,S=x?[{kind:`channel`,scope:l,value:x,verified:!1}]:[]
,ee={name:v?.attributes.name??i,identifiers:v?.identifiers??S,channel:l}
;return G(es,{contact:g,conversation:{session:p,name:n.name,unit:a,attributes:o,revision:JSON.stringify([r?.seq,g.profile.data.value?.version,s])},status:G(f0,{facts:n.facts.value}),actions:G(fo,{recipient:ee,onOpen:t=>e.newMessage.value=t}),rareActions:!u&&(c!==`reading`||t.value)&&G(po,{session:p,name:n.name,isOnChannel:l!==``,revision:d}),readOnly:!m&&!t.value,selected:n.past.value?.session,onOpen:t=>{h?n.past.value=t:e.choose(t.session)
},children:[x&&G(ts,{name:`channel`,value:sa(x)}),Object.entries(s).map(([e,t])=>G(ts,{name:e,value:t},e)),_&&G(_o,{label:J(`person.previous`),children:[F(_.agent),`, `,pr(_.at)]})]})}
function m0({one:e}){let{here:t,me:n,consults:r}=e.facts.value
,i=[...t.values()].filter(({role:e})=>e!==`flow`)
;if(i.length===0)return null;let a=({role:t,nick:n})=>t===`customer`?M(n,e.session):n??``
;return G(`section`,{children:[G(`h2`,{children:J(`people.title`)}),G(`ul`,{class:`people`,children:[i.map(t=>G(`li`,{class:h0(t)?`unseen-by-customer`:``,children:[G(ct,{name:a(t),highlighted:t.party===n,...t.role===`bot`?{icon:mr}:{}}),G(`span`,{class:`grow cut`,dir:`auto`,children:t.party===n?J(`people.you`):a(t)}),G(`span`,{class:`small-text soft`,children:g0(t,e)}),X(e.facts.value)&&r.filter(({agent:e})=>e===t.agent).map(t=>G(od,{one:e,consult:t},t.consult))]},t.party)),r.filter(({agent:e})=>!e).map(t=>G(sd,{one:e,consult:t},`invitation ${t.consult}`))]})]})}
var h0=({audience:e=`all`})=>e!==`all`
;function g0(e,t){if(e.away)return J(`people.away`);if(t.model.typists.value.has(e.party))return J(`people.writes`);let n=t.facts.value.consults.find(({agent:t})=>t===e.agent)
;return n?J(`people.${n.mode}`):e.audience===`supervisors`?J(`people.watches`):h0(e)?J(`people.coaches`):e.role===`customer`?J(`people.customer`):e.party===t.facts.value.me?J(`people.youAnswer`):J(e.role===`bot`?`people.bot`:`people.answers`)}
function _0({desk:e,one:t,isOpen:n,onClose:r}){let{phase:i,isClosed:a,service:o}=t.facts.value
;return G(`aside`,{tabIndex:0,class:`side ${n?`open`:``}`,"aria-label":J(`person.title`),children:[G(p,{bare:!0,small:!0,class:`fold`,icon:j,iconLabel:J(`person.close`),onClick:r}),x()&&i!==`taking`&&o?G(p0,{desk:e,one:t}):G(B,{children:[G(d0,{one:t}),!x()&&G(up,{one:t},t.session)]}),i===`open`&&I(o)?.assist&&G(uf,{one:t}),!a&&G(m0,{one:t}),(!e.isActive(t.session)||$.value===`all`)&&!e.only&&G(cp,{one:t})]})}
var ev=()=>new URLSearchParams(location.hash.slice(1)).get(`session`)?.trim().toLowerCase()||null
,tv=H(ev())
;addEventListener(`hashchange`,()=>tv.value=ev());
function nv({desk:e,session:t}){W(()=>si(()=>e.socket.lastReceivedAt),[e]);
let n=L(!1)
,{value:r}=e.current
,i=e.offers.value.find(e=>e.session===t)
;return G(`div`,{class:`staff desk embedded`,children:[G(`main`,{children:[r&&!i?G(`div`,{class:`panel`,"data-phase":r.facts.value.phase,"data-session":t,children:[G(a1,{desk:e,one:r,onPerson:()=>n.value=!n.value}),G(_0,{desk:e,one:r,isOpen:n.value,onClose:()=>n.value=!1})]}):G(`section`,{class:`sheet wide`,"aria-label":J(`empty.title`),children:G(`div`,{class:`empty`,children:i?G(`ul`,{"aria-label":J(`offer.title`),children:G(mc,{offer:i,rings:!0,onAccept:()=>e.accept(i),onDecline:()=>e.decline(i)})}):G(`p`,{role:`status`,children:J(`embedded.notYours`)})})}),G(u0,{desk:e})]}),G(l0,{desk:e}),G(`footer`,{class:`status ${ti.value?``:`lost`}`,children:[G(`h1`,{class:`unseen`,children:`Holdfast`}),G(`span`,{class:`grow`}),G(se,{state:e.socket.state.value})]})]})}
var rv=50
,iv=20
;async function av(e,t){let n={entries:[],cursor:``,partial:!1}
;for(let r=0
,i=0
;r<t&&i<t*iv;i+=1){let t=await D(`GET /v1/inbox`,{query:{...e,cursor:n.cursor,limit:rv}}).catch(e=>{if(!(e instanceof tr&&e.details.field===`view`))throw e})
;if(!t||(n.entries.push(...t.entries),n.partial||=t.partial,n.cursor=t.cursor??``,!n.cursor))break;t.entries.length>0&&(r+=1)
}return n}
var ov=class extends dn{constructor(e,t=1){let n=t
;super(()=>Promise.all(e.map(e=>av(e,n)))),this.entries=C(()=>this.data.value?.flatMap(({entries:e})=>e)??[]),this.showMore=()=>{n+=1,this.load()
}
}
}
,sv=5e3
,cv=6e4
,lv=[`pointermove`,`pointerdown`,`keydown`,`focus`]
,uv=Date.now()
;for(let e
 of lv)addEventListener(e,()=>uv=Date.now());
var dv=()=>!document.hidden&&Date.now()-uv<cv
;function fv(e,t){uv=Date.now();
let n=!1
,r=()=>{(n=!dv())||e()
}
,i=()=>{n&&r()
}
,a=setInterval(r,t)
;for(let e
 of lv)addEventListener(e,i);
return()=>{clearInterval(a);
for(let e
 of lv)removeEventListener(e,i)
}}
var pv=[`waiting`,`answered`,`filing`,`finished`]
;function mv({phase:e,since:t}){return e===`done`?`finished`:e===`wrap-up`?`filing`:t||e===`taking`?`waiting`:`answered`}
var hv={waiting:(e,t)=>gv(e.since??`~`,t.since??`~`),answered:(e,t)=>gv(t.last?.at??``,e.last?.at??``),filing:(e,t)=>gv(e.last?.at??``,t.last?.at??``),finished:(e,t)=>gv(t.doneAt,e.doneAt)}
,gv=(e,t)=>e<t?-1:+(e>t)
;function _v(e){let t=t=>e.filter(({facts:e})=>mv(e)===t).sort((e,n)=>hv[t](e.facts,n.facts)).map(({session:e})=>e)
;return{waiting:t(`waiting`),answered:t(`answered`),filing:t(`filing`),finished:t(`finished`)}}
function ey(e){let t
;return C(()=>{let n=e()
;return t=t&&pv.every(e=>String(n[e])===String(t?.[e]))&&t?t:n})}
function ty(e,t){let n=new Set(pv.flatMap(e=>t[e]))
,r=new Set(pv.flatMap(t=>e[t]))
,i=i=>[...e[i].filter(e=>n.has(e)),...t[i].filter(e=>!r.has(e))]
;return{waiting:i(`waiting`),answered:i(`answered`),filing:i(`filing`),finished:i(`finished`)}}
function ny({desk:e,one:t,brief:n}){let{last:r,since:i,phase:a,customer:o,invitedAs:s,channel:c}=t.facts.value
,{value:l}=t.unread
,{name:u}=t
,d=t.model.typists.value.has(o)
,f=r?.by===t.facts.value.customer
,p=O(()=>r?f?ss(r):fs(r.text):``,[r,f])
,m=e.chosen.value===t.session||a===`done`?``:t.unsent
,h=m||(d?J(`line.writes`):a===`taking`?J(`line.taking`):p)
,g=G(`span`,{class:`last cut ${d?`writes`:``}`,dir:`auto`,children:[m&&G(`b`,{class:`draft`,children:[J(`line.draft`),` `]}),h]})
,_=el(t.facts.value)
;return G(lm,{desk:e,session:t.session,name:u,channel:c,class:`${n?`brief`:``} ${l?`unread`:``}`,wait:i&&!n?{since:i,isOverdue:_}:null,time:r&&ut(r.at),badges:G(B,{children:[l>0&&G(`span`,{class:`count`,children:[l,G(`span`,{class:`unseen`,children:[` `,J(`line.unread`,{count:l})]})]}),G(ma,{channel:c,bare:!0}),_&&G(`span`,{class:`overdue`,children:J(`line.overdue`)}),s&&G(`span`,{class:`invited ${s}`,children:J(`invite.${s}`)}),n&&g]}),children:!n&&g})}
function ry({title:e,class:t,children:n}){return n.length===0?null:G(`section`,{class:t,"aria-label":e,children:[G(`h2`,{children:[G(`b`,{children:e}),` `,n.length]}),G(`ul`,{children:n})]})}
var iy=[`waiting`,`answered`,`filing`]
,ay=8e3
;function oy(e){let t=L(!1)
,n=tn(e.order.peek())
,r=tn(void 0)
,{value:i}=e.order
;n.current=t.value?ty(n.current,i):i;
let a=()=>{clearTimeout(r.current),t.value=!1
}
,o=()=>{clearTimeout(r.current),r.current=setTimeout(a,ay),t.value=!0
}
;W(()=>a,[]);
let s={onPointerMove:o,onPointerLeave:a,onFocusIn:o,onFocusOut:a}
;return{order:n.current,handlers:s}}
var sy=(e,t)=>t.flatMap(t=>e.conversations.value.get(t)??[])
;function cy({session:e,name:t,facts:n}){let{service:r,queue:i,channel:a,assigned:o,tags:s,overdue:c,phase:l}=n.value
,u=l===`done`?`closed`:l===`wrap-up`?`wrap_up`:`active`
;return{...mp,session:e,nick:t,service:r,queue:i,status:u,channel:a||null,agent:o||null,tags:[...s],overdue:!!c}}
function ly({desk:e,part:t,chats:n}){return G(ry,{class:t,title:J(`list.${t}`),children:n.map(n=>G(ny,{desk:e,one:n,brief:t!==`waiting`},n.session))})}
function uy({desk:e,calm:{order:t,handlers:n}}){let r=iy.flatMap(n=>sy(e,t[n])).map(cy)
;return rt(()=>{e.lists.liveRows.value=r
}),G(`div`,{class:`live-chats`,...n,children:iy.map(n=>G(ly,{desk:e,part:n,chats:sy(e,t[n])},n))})}
var dy=U(async()=>(await S(async()=>{let{default:e}=await import(`./review-Review.js`)
;return{default:e}},__vite__mapDeps([31,1,2,32]),import.meta.url)).default)
,fy=50
;function py(e,{agent:t=``,queue:n=``}){return{mine:[{view:e,agent:t}],team:[{view:`waiting`,queue:n},{view:`unattended`,queue:n}],open:[{view:e,agent:t,queue:n}],snoozed:[{view:`parked`,agent:t}],follow_up:[{view:e}]}[e]}
function my(e,t,n){let r=py(t,P.value)
,i=O(()=>n?e.lists.mine:new ov(r),[JSON.stringify(r)])
,a=c(()=>gd(e)[t]).value
,o=()=>n||e.bulk.selected.peek().length>0||void i.load()
;return W(()=>(i.load(),n?void 0:()=>i.cancel()),[i,n||e.lists.revision.value]),W(()=>{let e=t===`follow_up`||!a||i.entries.peek().length===0
;i.data.peek()&&(dv()||e&&!document.hidden)&&o()
},[a]),W(()=>fv(o,sv),[i]),i}
function hy({desk:e,view:n,calm:{order:r,handlers:i}}){let{value:a}=P
,o=n===`mine`&&(a.agent??e.agent)===e.agent
,s=my(e,n,o)
,c=function(e){let t=tn(void 0)
,{value:n}=e.lists.assigned
;return t.current=[...n,t.current].find(t=>t?.mentioned&&t.session===e.chosen.value),t.current?[t.current,...n]:n}(e)
,l=L(fy)
,u=e=>im(e,a)
,d=n===`open`&&t.value?e.board.value:null
,f=d?em(d).filter(u):[]
,m=[...f.slice(0,l.value),...o?c:s.entries.value]
,h=iy.flatMap(e=>r[e])
,g=sm(function(e,t){let n=tn(t)
,r=[...t]
;return n.current.forEach((t,n)=>{e.bulk.selected.value.includes(t.session)&&!e.isActive(t.session)&&!r.some(({session:e})=>e===t.session)&&r.splice(n,0,t)
}),n.current=r,r}(e,m).filter(e=>u(e)&&!h.includes(e.session)),o)
,_=g.flatMap(([,e])=>e)
,v=sy(e,o?r.finished:[]).filter(e=>u(cy(e))&&!_.some(({session:t})=>t===e.session))
,y=[..._,...v.map(cy)]
;rt(()=>{e.lists.viewRows.value=y
});
let b=(o||!!d)&&sy(e,h).some(e=>u(cy(e)))
,x=f.length>l.value||s.data.value?.some(({cursor:e})=>e)
,S=()=>{l.value+=fy,s.showMore()
}
;return G(`div`,{class:`scroll`,...i,children:[g.map(([t,n])=>G(ry,{class:`entries`,title:Q(`group.${t}`),children:n.map(t=>G(pm,{desk:e,entry:t},t.session))},t)),x&&G(p,{bare:!0,small:!0,class:`more`,onClick:S,children:Q(`more`)}),G(ly,{desk:e,part:`finished`,chats:v}),G(gy,{listing:s,view:n,isEmpty:y.length===0&&!x&&!b,omitted:d?d.more.waiting+d.more.open:0}),n===`follow_up`&&G(dy,{})]})}
function gy({listing:e,view:t,isEmpty:n,omitted:r}){let[i,a]=[e.data.value,e.problem.value]
;if(a)return G(or,{text:nt()?gr(a):``});let o=[n&&Q(i?rm(P.value)?`empty.filtered`:`empty.${t}`:`loading`),i?.some(({partial:e})=>e)&&Q(`partial`),r>0&&Q(`omitted`,{count:r})]
;return G(`p`,{class:`remarks`,"aria-live":`polite`,children:o.filter(Boolean).join(` `)})}
var _y=[`late`,`overdue`,`waiting`,`active`,`wrap_up`,`open`]
;function e2(){let{queues:e=[],services:n=[],channels:i=[],agents:a=[],units:o=[]}=z.value??{}
,s=$.value!==`mine`||t.value
;return{state:_y.map(e=>({value:e,label:Q(`status.${e}`,{time:di(ri.value)})})),queue:e.map(({queue:e})=>({value:e,label:q(e)})),service:n.map(({service:e})=>({value:e,label:T(e)})),channel:[{value:`web`,label:Q(`filter.web`)},...i.map(({channel:e})=>({value:e,label:r(e)}))],agent:s?a.map(e=>({value:e.agent,label:mi(e)})):[],unit:o.map(({unit:e,title:t})=>({value:e,label:t||e}))}}
function t2(){let[e,t]=[P.value,e2()]
,n=e.text??``
,r=()=>K({...ud(`all`),q:n.trim()},{step:!0})
;return G(B,{children:[G(`div`,{class:`find`,role:`search`,children:[G(hr,{}),G(`input`,{type:`search`,dir:`auto`,"aria-label":Q(`search`),placeholder:Q(`search`),value:n,onInput:({currentTarget:e})=>K({text:e.value}),onKeyDown:e=>e.key===`Enter`&&!e.isComposing&&r()}),G(_e,{label:Q(`filter`),icon:er,class:`bare`,form:!0,lazy:!0,children:G(`form`,{children:nm.filter(e=>t[e].length>1).map(n=>n===`agent`&&ae.value?G(rr,{label:Q(`filter.agent`),choices:t.agent,chosen:F(e[n]??``),onChange:e=>K({agent:e})},n):G(ea,{label:Q(`filter.${n}`),emptyLabel:Q(`filter.any`),choices:t[n],value:e[n]??``,onChange:({currentTarget:e})=>K({[n]:e.value})},n))})})]}),G(`div`,{class:`chips`,children:[nm.filter(t=>e[t]).map(n=>{let r=t[n].find(({value:t})=>t===e[n])?.label??(n===`agent`?F:String)(e[n]??``)
;return G(`button`,{type:`button`,class:`chip`,"aria-label":Q(`filter.remove`,{label:r}),onClick:()=>K({[n]:``}),children:[r,G(j,{size:`small`})]},n)}),n!==``&&G(p,{small:!0,icon:hr,onClick:r,children:Q(`search.all`)})]})]})}
function n2({desk:e,onCommands:t}){let n=$.value===`contacts`?`mine`:$.value
;rt(()=>e.bulk.clear(),[n]);
let{value:r}=e.offers
,i=oy(e)
;return G(`aside`,{class:`lines`,"aria-label":J(`list.title`),children:[G(`h1`,{class:`unseen`,children:J(`list.title`)}),G(_1,{desk:e,onCommands:t}),G(`p`,{class:`unseen`,role:`alert`,children:r[0]&&pc(r[0],`notify.offer`)}),G(r2,{desk:e}),G(_d,{desk:e}),G(e0,{desk:e}),G(i2,{desk:e}),G(`ul`,{class:`offers`,"aria-label":J(`offer.title`),children:r.map((t,n)=>G(mc,{offer:t,rings:n===0,onAccept:()=>e.accept(t),onDecline:()=>e.decline(t)},t.reservation))}),G(uy,{desk:e,calm:i}),n===`all`?G(ap,{desk:e}):G(B,{children:[G(t2,{}),G(hy,{desk:e,view:n,calm:i},n)]}),G(ep,{desk:e})]})}
function r2({desk:e}){let t=[...e.held.value.filter(({facts:e})=>el(e.value)).map(({name:e})=>J(`sheet.overdue`,{name:A(e)})),...e.lists.unread.value.map(({nick:e,session:t})=>J(`notify.reply`,{name:A(M(e,t))}))]
;return G(`p`,{class:`unseen`,"aria-live":`assertive`,children:t.join(` `)})}
function i2({desk:e}){let t=({model:e})=>e.outbox.value.some(({state:e,frame:t})=>e===`refused`&&t.kind!==`read`)||e.files?.uploads.value.some(({error:e})=>e)
,n=[...e.conversations.value.values()].filter(n=>!n.isHeld&&n!==e.current.value&&t(n))
;return G(`div`,{class:`rejected`,"aria-live":`assertive`,children:n.map(({session:t,name:n})=>G(p,{small:!0,icon:ta,onClick:()=>e.choose(t),children:G(`span`,{class:`cut`,children:J(`list.rejected`,{name:A(n)})})},t))})}
var a2=2
,o2=({frame:e})=>e.op===`send`||e.op===`note`
;function s2({desk:e}){let{value:t}=e.own
,n=t?.load??t?.busy??0
,r=t?.work?.map(({work:e,weight:t})=>`${A(e)} (${t})`).join(`, `)
,i=[...e.conversations.value.values()].reduce((e,{model:t})=>e+t.outbox.value.filter(o2).length,0)
,a=[...e.board.value?.queues??[]].sort((e,t)=>t.waiting-e.waiting).slice(0,a2)
;return G(B,{children:[t&&G(`span`,{children:[G(`b`,{children:n}),` `,J(n===t.busy?`status.room`:`status.load`,{capacity:t.capacity??0})]}),r&&G(`span`,{class:`cut`,children:J(`status.external`,{names:r})}),a.map(({queue:e,waiting:t,longest_since:n})=>G(`span`,{children:[q(e),`:`,` `,t?J(`status.line`,{count:t,time:n?ni(on(n)):``}):J(`status.nobody`)]},e)),!ti.value&&G(B,{children:[i>0&&G(`span`,{children:J(`status.unsent`,{count:i})}),G(`button`,{type:`button`,class:`keys`,onClick:()=>e.socket.probe(),children:J(`status.try`)})]}),au.value&&nd.value!==`off`&&G(`span`,{class:`mute`,children:J(`status.mute`)})]})}
function c2({desk:e}){let t=e.own.value?.state===`ready`
,n=e.lists.listed.value.length>0||Object.values(gd(e)).some(Boolean)
,r=e.board.value?.queues.reduce((e,{waiting:t})=>e+t,0)
,[i]=e.offers.value
;return i?G(`section`,{class:`sheet wide`,"aria-label":J(`empty.title`),children:G(`div`,{class:`empty`,children:[G(u2,{}),G(`h2`,{children:pc(i,`title.offer`)}),G(`p`,{children:J(`empty.offer`,{key:Y(`accept`)})})]})}):G(`section`,{class:`sheet wide`,"aria-label":J(`empty.title`),children:G(`div`,{class:`empty`,children:[G(u2,{}),G(`h2`,{children:r?J(`empty.queued`,{count:r}):J(n||r===void 0?`empty.some`:`empty.nobody`)}),G(`p`,{children:J(t?`empty.ready`:`empty.notReady`)}),!t&&e.own.value&&G(p,{primary:!0,onClick:()=>{rd(),e.go(`ready`)
},children:J(`own.go`)})]})})}
function l2({desk:e,session:t}){let{value:n}=e.visits.reading
,r=n?.problem.value
,i=e.lists.entryOf(t)
,a=i?.readable===!1
,o=r?.code===`session_erased`?`erased`:`gone`
,s=i?M(i.nick,t):Q(`conversation`)
;return G(`section`,{class:`sheet wide`,"aria-label":s,children:[G(`header`,{children:[G(mg,{desk:e}),G(`h2`,{class:`cut`,dir:`auto`,children:s})]}),G(`div`,{class:`empty`,children:[G(`p`,{role:`status`,children:Q(a?`unreadable`:r||!n?o:`loading`)}),a&&G(p,{primary:!0,disabled:e.pulling.value.has(t),onClick:()=>void e.pull(t),children:Q(`take`)})]})]})}
var u2=()=>G(`svg`,{class:`kelp`,viewBox:`0 0 320 190`,width:`320`,height:`190`,"aria-hidden":`true`,children:[G(`path`,{class:`sea`,d:`M20 20c20 0 20 5 40 5s20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5`}),G(`path`,{class:`leaf`,d:`M159 121Q154 110 142 105Q148 117 159 121zM161 109Q172 109 182 98Q168 99 161 109zM163 96Q158 85 145 79Q151 92 163 96zM165 82Q177 81 186 70Q172 72 165 82zM165 67Q159 57 146 53Q154 65 165 67zM164 51Q175 48 182 35Q169 40 164 51zM161 33Q163 22 155 11Q154 25 161 33zM135 127Q126 122 116 127Q126 132 135 127zM125 111Q133 105 134 93Q125 100 125 111zM118 93Q111 85 99 85Q107 94 118 93zM115 73Q126 72 131 61Q120 64 115 73zM117 53Q124 45 121 34Q114 43 117 53zM186 128Q188 119 180 110Q178 122 186 128zM194 114Q204 117 214 109Q202 107 194 114zM199 97Q196 87 185 82Q189 94 199 97zM201 79Q211 78 216 67Q205 70 201 79zM198 60Q202 51 195 42Q192 53 198 60z`}),G(`path`,{class:`rock`,d:`M108 186c-3-15 18-26 50-26 34 0 57 10 54 26z`}),G(`path`,{class:`stem`,d:`M160 150C150 118 176 86 160 30M160 150C128 128 108 92 118 50M160 150C196 130 206 96 198 58`}),G(`path`,{class:`stem`,d:`M160 150C156 160 136 156 126 172M160 150C160 162 148 162 145 178M160 150C164 160 184 156 194 172M160 150C160 162 172 162 175 178M160 150C161 162 159 168 160 180`})]})
,d2=5e3
,f2=H(!1)
,p2=C(()=>!ae.value||f2.value||$.value===`open`||$.value===`all`)
,m2=!1
;function h2(e){m2=e.send({op:`follow`,what:`board`})
}
var g2=e=>p2.subscribe(()=>_2(e))
;function _2(e){m2||e.state.peek()!==`connected`||e.send({op:`follow`,what:`board`,parts:p2.peek()?[`queues`,`waiting`,`open`]:[`queues`]})
}
var e4
;async function t4(){let{services:e,revision:t}=z.peek()??{}
;if(!e?.some(ot)||t&&t===e4)return;let n=await D(`GET /v1/workbins`,{query:ae.peek()?{agents:`none`}:{}}).catch(()=>null)
;n&&([ai.value,e4]=[n.workbins,t])
}
async function n4({socket:e,lists:t,board:n}){m2=!1;
let r=ae.peek()&&n.peek()!==null
;r&&(_2(e),await an(Math.random()*d2),e.state.peek()!==`connected`)||(await de(),r||_2(e),await t4(),t.refresh(r?[0]:void 0))
}
function r4(e,t){let n=new Set([...z.peek()?.queues??[],...e.peek()?.queues??[]].map(({queue:e})=>e))
;t.queues.some(({queue:e})=>!n.has(e))&&de(),e.value=t
}
var i4=({session:e},t)=>({path:{session:e},body:{id:ar(),...t}})
,a4=async e=>(await V(`POST /v1/sessions/{session}/pull`,i4(e,e.agent?{from:e.agent}:{})),Q(`done.taken`))
;async function o4({session:e,status:t,agent:n,readable:r}){if(!r||t===`follow_up`)return;let i=await D(`GET /v1/inbox/{session}`,{path:{session:e}})
;if((i.status===`active`||i.inbox&&i.agent)&&i.agent!==n)throw new s4(Q(`failed.taken`,{name:A(F(i.agent??``))}));if(t===`parked`&&(i.status===`waiting`||i.status===`open`))throw new s4(Q(`failed.woken`))}
var s4=class extends Error{}
;async function c4(e,t,n){let r=n?{due:new Date(un.now()+n).toISOString()}:null
,i=e.status===`parked`?await e3(e):r
;if(!i)return!1;try{return await V(`POST /v1/sessions/{session}/park`,i4(e,{...i,workbin:`agent:${t}`})),!0}catch(e){if(e instanceof tr&&e.code===`not_async`)return!1;throw e}}
var l4=({target:e,label:t},n)=>async r=>{let i=A(t)
;return await o4(r),`agent`in e&&!r.inbox&&await c4(r,e.agent,n)?Q(`done.moved`,{name:i}):(await V(`POST /v1/sessions/{session}/transfer`,i4(r,e)),Q(`agent`in e?r.inbox?`done.assigned`:`done.offered`:`done.transferred`,{name:i}))}
,u4=e=>async t=>(await V(`POST /v1/sessions/{session}/tags`,i4(t,{add:[e]})),Q(`done.tagged`,{name:te(e)}))
;async function d4(e,t){await o4(e);
let n=!!e.inbox&&me()
;return await V(`POST /v1/sessions/{session}/conclude`,i4(e,{...t,...n&&{undoable:n}})),n}
var f4=e=>async t=>t.status===`follow_up`?(await V(`POST /v1/follow-ups/{session}/dismiss`,{path:{session:t.session}}),Q(`done.dismissed`)):await d4(t,e?{disposition:e}:{})?{text:Q(`done.closed`)}:Q((await _4(t).catch(()=>null))?.state===`online`?`done.left`:`done.closed`)
,p4=async e=>e.status===`follow_up`?f4(``)(e):await d4(e,{spam:!0})?{text:Q(`done.spam`)}:Q(`done.spam`)
,m4=async e=>(await V(`POST /v1/sessions/{session}/pull`,i4(e,{})),Q(`done.undone`))
,h4=async({session:e})=>(await V(`POST /v1/records/{session}/reopen`,{path:{session:e},header:{"Idempotency-Key":ar()},body:{}}),Q(`done.undone`))
,g4=e=>async({session:t})=>e(await D(`GET /v1/inbox/{session}`,{path:{session:t}}))
,_4=({session:e})=>D(`GET /v1/sessions/{session}`,{path:{session:e}})
;async function e3(e){let{seq:t}=await _4(e)
,{parked:n}=await D(`GET /v1/records/{session}`,{path:{session:e.session}})
;return n&&Date.parse(n.due)>un.now()?{after:t,due:n.due,on_due:n.on_due}:null}
function t3(e){let{code:t}=e
;return t===`not_assigned`||t===`not_in_session`?Q(`failed.notYours`):t===`session_closed`||t===`session_stopped`?Q(`failed.ended`):t===`no_target`?Q(`failed.target`):nr(e)}
var n3=class{constructor(){this.selected=H([]),this.results=H([]),this.total=H(0)
}
get isRunning(){return this.results.value.length<this.total.value}
clear(){this.selected.value=[],this.isRunning||(this.total.value=0)
}
select(e,t){let n=this.selected.value.filter(t=>!e.includes(t))
;this.selected.value=t?[...n,...e]:n
}
async run(e,t){this.results.value=[],this.total.value=e.length;
for(let n
 of e){let e=await t(n).then(e=>typeof e==`string`?{entry:n,isDone:!0,text:e}:{entry:n,isDone:!0,...e,remedy:`undo`},e=>({entry:n,isDone:!1,remedy:e instanceof tr&&e.code===`already_closed`?`reopen`:void 0,text:e instanceof s4?e.message:gr(e,t3)}))
;this.results.value=[...this.results.value,e],e.isDone&&this.select([n.session],!1)
}}
}
,r3=30
,i3=3e3
,a3=5
,o3=[`created`,`message`,`message_edited`,`message_deleted`,`attachment_pending`,`attachment_failed`,`delivery_recorded`,`delivery_status`,`resend_requested`,`queued`,`assigned`,`left`]
,s3=e=>e.type===`notice`?e.kind===`file`||e.kind===`url`:o3.includes(e.type)
,c3=class{constructor(e){this.since=H(null),this.isOutdated=!1,this.isReading=!1,this.read=e
}
async refresh(){if(this.isOutdated=!0,!this.isReading){this.isReading=!0;
for(let e=0
;this.isOutdated&&e<=a3;){await new Promise(t=>setTimeout(t,e?i3:r3)),this.isOutdated=!1;
try{this.since.value=await this.read(),e=0
}catch{this.isOutdated=!0,e+=1
}}this.isReading=!1
}}
}
,l3=async e=>(await D(`GET /v1/sessions/{session}`,{path:{session:e}})).waiting_since??null
,u3=[`inbox_changed`,`completing`,`completion_canceled`,`closed`,`parked`,`tags_changed`,`transferred`]
,d3=class{constructor(e,t,n){this.to=H(`all`),this.fresh=H(void 0),this.past=H(null),this.dialog=H(null),this.pinned=H(0),this.reportedSeen=0,this.seen=H(0),this.next=gc,this.session=e,this.store=t.store,this.agent=t.agent,this.source=H(n);
let r=un.now()
,i=()=>n!==`record`&&!this.next.inbox&&!this.next.isClosed
,a=()=>t.conversations?.peek().has(e)??!0
,o=new c3(async()=>i()&&a()?(t.waitingSince??l3)(e):null)
,s=a=>{n!==`record`&&Date.parse(a.at)>=r&&(u3.includes(a.type)&&t.lists?.refresh(),this.next.phase===`open`||this.next.phase===`wrap-up`)&&(this.source.value=`own`),ft(a)&&t.rechecks?.soon(e);
let s=a.type===`message_redacted`&&a.field?this.model.eventList:[a]
;this.next=s.reduce((e,n)=>il(e,n,t.agent),this.next),i()&&s3(a)&&o.refresh()
}
;this.model=n===`record`?us(e,{onEvent:s}):t.socket.open(e,{serverStarts:n===`assigned`,onEvent:s});
let c=C(()=>this.model.events.value.length?this.next:gc)
;this.facts=C(()=>n===`record`?{...c.value,phase:`reading`,isClosed:!0}:rl(nl(c.value,this.source.value===`visit`),o.since.value)),k(()=>{if(this.facts.value.phase===`done`)for(let e
 of[`finish`,`result`,`park`])this.draft(e).value=``
}),this.unread=C(()=>this.news().length)
}
get name(){let{nick:e,contact:t}=this.facts.value
;return M(pe(e)||t.name,this.session)}
get isHeld(){let{inbox:e,phase:t}=this.facts.value
;return!e&&t!==`reading`}
get through(){let{value:e}=this.facts
;return tl(e)&&(!e.inbox||e.inbox.assignee===this.agent)?this.session:``}
get hasPendingWrites(){return this.model.outbox.value.some(({frame:e})=>e.kind!==`read`)||!!this.model.files?.uploads.value.length}
draft(e){return li(this.store,`session.${this.session}.draft.${e}`)}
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
get hasModel(){return I(this.facts.value.service)?.assist_model===!0}
get canPark(){let{value:e}=this.facts
,t=I(e.service)
;return X(e)&&!!(e.inbox||t?.async||t?.leave_message&&e.data[`system.deferred`])}
park(e={}){this.request({op:`park`,after:this.lastShown,...e})
}
complete({after:e=this.lastShown,...t}={}){let n=this.facts.peek().inbox&&{after:e,...me()&&{undoable:!0}}
;this.request({op:`conclude`,...n,...t})
}
async readLateEvents(){for(let e
 of await ps(this.session))e.seq>this.lastShown&&this.model.receive({event:e});
this.model.flush()
}
afterSending(e,t,n){let r=this.model.thread.outbox.find(({frame:t})=>t.id===e)
,i=k(()=>{this.model.outbox.value;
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
;return!(e?.unread&&e.assignee===this.agent&&!n||t)||r<=this.reportedSeen?!1:(await D(`POST /v1/sessions/{session}/seen`,{path:{session:this.session},body:{id:ar(),after:r}}),this.reportedSeen=r,!0)}
open(){this.fresh.value=this.news().at(-1)
}
news(){let{customer:e,read:t,consults:n}=this.facts.value
,r=Math.max(t,this.seen.value)
,{value:i}=this.model.events
,a=[]
;for(let t=i.length-1
;t>=0;--t){let o=i[t]
;if(!o||o.seq<=r)break;let s=n.some(({consult:e})=>e<o.seq)&&o.audience===`staff`
;(o.type===`attachment_pending`||rc(o)!==null&&!(`attachment`in o))&&(o.by===e||s&&!this.model.isMine(o.by))&&a.push(o.seq)
}return a}
}
,f3=[200,1500]
,p3=3e4
,m3=4
,h3=class{constructor(e){this.mine=new ov([{view:`mine`}],m3),this.assigned=C(()=>this.mine.entries.value.filter(e=>!this.desk.isActive(e.session)&&(e.mentioned||!hp(e)))),this.unread=C(()=>this.assigned.value.filter(e=>gp(e,this.desk.agent))),this.liveRows=H([]),this.viewRows=H([]),this.listed=C(()=>{let e=new Set(this.liveRows.value.map(({session:e})=>e))
;return[...this.liveRows.value,...this.viewRows.value.filter(({session:t})=>!e.has(t))]}),this.revision=H(0),this.refreshes=[],this.chosenRow=0,this.desk=e
}
start(){let e=fv(()=>void this.mine.load(),p3)
,t=this.desk.chosen.subscribe(e=>{let t=this.listed.peek().findIndex(({session:t})=>t===e)
;this.chosenRow=Math.max(0,t)
})
;return()=>{e(),t();
for(let e
 of this.refreshes)clearTimeout(e);
this.mine.cancel()
}}
refresh(e=f3){if(this.desk.only)return;for(let e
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
,g3=2e3
,_3=class{constructor(){this.all=H([]),this.told=new Set
}
add(e){this.told.add(e.reservation);
let t=this.all.value.find(({reservation:t})=>t===e.reservation)
,n=[...this.without(e.reservation),{...e,heard:t?.heard??un.now()}]
;this.all.value=n.sort((e,t)=>Date.parse(e.deadline)-Date.parse(t.deadline)),setTimeout(()=>this.end(e.reservation),Date.parse(e.deadline)-un.now()+g3)
}
end(e){this.all.value.some(t=>t.reservation===e)&&(this.all.value=this.without(e))
}
proveAgain(){this.told=new Set,setTimeout(()=>{this.all.value=this.all.value.filter(({reservation:e})=>this.told.has(e))
},g3)
}
without(e){return this.all.value.filter(t=>t.reservation!==e)}
}
,e6=300
;function t6(e){return k(()=>{let{value:t}=e.current
;if(!t||!_l.value||e.socket.state.value!==`connected`)return;t.model.events.value;
let n=setTimeout(async()=>{t.look(),await t.markSeen().catch(()=>!1)&&e.lists.refresh()
},e6)
;return()=>clearTimeout(n)})}
var n6=500
,r6=20
,i6=6e4
,a6=6e5
;async function o6(e){let t={session:e.session}
;try{for(let n=0
,r=0
;n<r6;n+=1){let{events:n,more:i,next:a}=await D(`GET /v1/sessions/{session}/events`,{path:t,query:{from:r,limit:n6,wait:0}})
;if(e instanceof ee&&e.showStored(n.filter(e=>`masked`in e)),!i)break;r=a
}return!1}catch(e){return w(e)}}
var s6=class{constructor(e){this.allAt=Date.now(),this.desk=e
}
start(){return fv(()=>{this.allFinished(),o()
},a6)}
async now(e){let t=this.desk.conversations.peek().get(e)
;t&&t.source.peek()!==`record`&&!tl(t.facts.peek())&&await o6(t.model)&&ht(e)
}
soon(e){setTimeout(()=>void this.now(e),at)
}
allFinished(){if(!(Date.now()-this.allAt<i6)){this.allAt=Date.now();
for(let e
 of this.desk.order.peek().finished)this.now(e)
}}
}
,c6=6048e5
,l6=3e4
;function u6(e,t){setTimeout(()=>{let n=e.get(`seen`)??{}
,r=Date.now()
;for(let e
 of t())n[e]=r;
for(let t
 of e.keys(`session.`)){let i=t.split(`.`)[1]??``
;n[i]??=r,r-n[i]>c6&&e.remove(t)
}let i=new Set(e.keys(`session.`).map(e=>e.split(`.`)[1]))
;e.set(`seen`,Object.fromEntries(Object.entries(n).filter(([e])=>i.has(e))))
},l6)
}
var d6=3e3
,f6=class{constructor(e){this.reading=H(null),this.released=new Set,this.idle=new Set,this.desk=e
}
start(){let{desk:e}=this
;for(let t
 of e.store.keys(`session.`)){let[,n,r]=t.split(`.`)
;n&&r===`out`&&e.open(n,`visit`)
}let t=setInterval(()=>this.releaseIdle(),d6)
,n=e.chosen.subscribe(()=>this.load())
;return()=>{clearInterval(t),n(),this.reading.peek()?.cancel()
}}
load(){let{desk:e}=this
,t=e.chosen.peek()??``
,n=e.conversations.peek().get(t)?.source.peek()
,r=t&&(n?n===`record`:e.lists.entryOf(t)?.readable!==!1)
;this.reading.peek()?.cancel(),this.reading.value=r?new dn(()=>this.read(t)):null,this.reading.peek()?.load()
}
async read(e){let{desk:t}=this
,n=await D(`GET /v1/inbox/{session}`,{path:{session:e}}).catch(t=>{if(t instanceof tr&&t.retryable)throw t;w(t)&&ht(e)
})
;t.chosen.peek()!==e||t.only&&!n?.inbox||(n&&n.status!==`closed`&&n.status!==`follow_up`?t.open(e,`visit`):this.showRecord(e,await ps(e)))
}
showRecord(e,t){let{model:n,source:r}=this.desk.open(e,`record`)
;if(r.peek()===`record`){n.thread.seq>0&&n instanceof ee&&n.showStored(t);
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
,p6=10
,m6=3e3
,h6=class{constructor(e,t=null){this.conversations=H(new Map),this.own=H(null),this.wanted=H(null),this.board=H(null),this.trouble=H(``),this.chosen=C(()=>this.only??P.value.open?.toLowerCase()??null),this.current=C(()=>$.value===`contacts`?null:this.conversations.value.get(this.chosen.value??``)??null),this.held=C(()=>[...this.conversations.value.values()].filter(({isHeld:e})=>e)),this.offered=new _3,this.offers=this.offered.all,this.lists=new h3(this),this.bulk=new n3,this.visits=new f6(this),this.newMessage=H(null),this.pulling=H(new Set),this.since=Date.now(),this.rechecks=new s6(this),this.ends=[],this.chosenFrom=!1,this.only=t,this.agent=e.agent,this.store=new pn(`localStorage`,`holdfast.desk.${e.agent}.`),this.tab=new pn(`sessionStorage`,`holdfast.desk.${e.agent}.`),this.socket=new ue(e,{store:this.store,onFrame:e=>this.receive(e),onConnect:()=>this.onConnect()}),this.order=ey(()=>_v(this.held.value.map(({session:e,facts:t})=>({session:e,facts:t.value}))));
for(let e
 of this.tab.get(`finished`)??[])this.open(e,`own`);
this.ends.push(k(()=>this.keepFinished(this.order.value.finished)),t6(this),gt(e=>this.closeErased(e)),_l.subscribe(e=>void(e&&this.rechecks.allFinished())),k(()=>{_l.value&&mt(()=>this.current.value?.unread.value&&this.current.value.open())
}))
}
start(){this.ends.push(this.visits.start(),this.rechecks.start(),g2(this.socket)),this.socket.start(),this.only||this.ends.push(this.lists.start()),this.ends.push(this.chosen.subscribe(e=>void(e&&de()))),u6(this.store,()=>this.conversations.value.keys())
}
stop(){for(let e
 of this.ends)e();
this.socket.stop()
}
time(){return un.now()}
get isSettled(){return Date.now()-this.since>m6}
get isServing(){let{value:e}=this.own
;return e?.state!==`not_ready`||e.busy>0||this.wanted.value===`ready`}
get wantsToWrite(){return this.chosenFrom!==!1&&(this.chosenFrom===tu||document.activeElement===document.body)}
choose(e,t=!0){this.chosenFrom=t&&!ld()&&tu;
let n=this.current.peek()
;_t(()=>{let n={open:e??``,...t&&{item:``},...t&&$.peek()===`contacts`&&{view:``}}
;this.only||K(n,{step:t&&e!==this.chosen.peek()}),this.current.value?.open()
}),n&&n.session!==e&&this.closeIfParked(n),e&&t&&this.rechecks.now(e)
}
isActive(e){let t=this.conversations.value.get(e)
;return!!t?.isHeld&&tl(t.facts.value)}
async pull(e,t){if(this.pulling.value.has(e))return;this.pulling.value=new Set(this.pulling.value).add(e);
let n=this.chosen.peek()
;try{await V(`POST /v1/sessions/{session}/pull`,{path:{session:e},body:{id:ar(),...t&&{from:t}}}),this.showAssigned(e,n)
}catch(e){this.trouble.value=gr(e)
}finally{this.pulling.value=new Set([...this.pulling.value].filter(t=>t!==e)),this.lists.refresh()
}}
showAssigned(e,t=this.chosen.peek()){this.open(e,`own`),t===this.chosen.peek()&&this.choose(e),this.lists.refresh()
}
chooseLiveChat(e=pv.flatMap(e=>this.order.value[e])[0]){e&&!this.chosen.value&&$.value===`mine`&&!ld()&&this.choose(e,!1)
}
accept({reservation:e,session:t}){this.offered.end(e);
let{model:n}=this.open(t,`assigned`)
;this.choose(t),n.thread.post({op:`accept`,reservation:e,id:`accept-${e}`})
}
decline({reservation:e,session:t}){this.socket.send({op:`decline`,session:t,reservation:e,id:`decline-${e}`})&&this.offered.end(e)
}
async go(e,t=``){let n={id:ar(),state:e,...t?{reason:t}:{}}
;this.wanted.value=e;
try{await V(`POST /v1/agents/me/state`,{body:n})
}catch(e){e instanceof tr&&(this.trouble.value=nr(e.details))
}finally{this.wanted.value=null
}}
close(e,t=!1){let n=new Map(this.conversations.value)
;n.get(e)?.source.peek()===`record`&&n.get(e)?.model.dispose(),n.delete(e),_t(()=>{this.conversations.value=n,this.chosen.value!==e||t||(this.choose(null,!1),this.chooseLiveChat())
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
let r=new d3(e,this,t)
;return this.conversations.value=new Map(this.conversations.value).set(e,r),t===`assigned`&&this.watchRefusal(r),r}
watchRefusal({session:e,model:t}){let n=k(()=>{let r=t.outbox.value.find(({frame:e,state:t})=>e.op===`accept`&&t===`refused`)
;(t.events.value.length!==0||r)&&queueMicrotask(()=>{n(),r&&(this.trouble.value=nr(r.refusal??{}),t.withdraw(r),t.events.value.length===0&&this.close(e))
})
})
}
onConnect(){this.since=Date.now(),this.offered.proveAgain(),n4(this);
let e=new Set(this.conversations.value.keys())
;setTimeout(()=>this.settle(e),m6)
}
settle(e){if(this.socket.state.value===`connected`){for(let{session:t,model:n}
of this.held.value)e.has(t)&&n.thread.seq===0&&n.thread.outbox.length===0&&this.close(t);
this.chooseLiveChat()
}}
receive(e){if((e.alert||e.agent&&e.agent.busy!==this.own.value?.busy)&&this.lists.refresh(),e.offer)this.offered.add(e.offer);
else if(e.offer_ended)this.offered.end(e.offer_ended.reservation);
else if(e.agent)this.own.value=e.agent;
else if(e.board)r4(this.board,e.board);
else if(e.refused?.field===`parts`)h2(this.socket);
else if(e.event&&e.session){if(this.visits.released.has(e.session)&&e.event.seq>1)return;let t=this.open(e.session,`assigned`)
;this.chooseLiveChat(e.session),t.model.receive(e)
}}
keepFinished(e){this.tab.set(`finished`,e.slice(0,p6));
for(let t
 of e.slice(p6))t!==this.chosen.peek()&&queueMicrotask(()=>this.close(t))
}
}
;function g6(){let e=gn.value?.agent
,{value:t}=tv
,n=O(()=>gn.value?new h6(gn.value,t):null,[e,t])
;return W(()=>{if(!n)return;n.start();
let e=t?void 0:id(n)
;return()=>{e?.(),n.stop()
}},[n]),n?t?G(nv,{desk:n,session:t},t):G(_6,{desk:n},e):G(ii,{})}
function _6({desk:e}){let t=L(null)
,n=L(!1)
,r=L(null)
,i=L(!1)
,{value:a}=e.current
,{value:o}=e.chosen
,s=$.value===`contacts`
,l=c(()=>$.value===`all`&&!!P.value.item).value
,u=!o&&!l&&!s
,d=O(()=>({showCommands:()=>t.value=t.value?null:n0(e,d),showKeys:()=>n.value=!0,showPerson:e=>i.value=e??!i.value}),[e])
,f=c(()=>ae.value&&!!e.board.value?.waiting.length).value
;re(()=>{f2.value=t.value!==null
}),W(()=>{f&&t.peek()&&(t.value=n0(e,d))
},[f]),W(()=>{let t=t=>{let n=t.target
,r=n.matches(`input, textarea, select`)
,a=t.defaultPrevented||t.isComposing?null:dc(t)
;if(!a||a.name===`keys`&&r)return;let o=document.querySelector(`dialog[open], :popover-open`)!==null
,s=a.name===`finish`&&n.closest(`form.conclude`)
;(!o||a.name===`commands`||s)&&(a.name===`write`&&(i.value=!1),s0(a,e,d)&&t.preventDefault())
}
;return window.addEventListener(`keydown`,t),()=>window.removeEventListener(`keydown`,t)},[e]);
let p=tn(null)
;return rt(()=>{i.value=!1,!o&&document.activeElement===document.body&&p.current?.focus(),p.current=document.querySelector(`.line[data-session="${CSS.escape(o??``)}"]`),p.current?.scrollIntoView({block:`nearest`})
},[o]),W(()=>{to.peek()&&o&&(e.visits.load(),e.lists.refresh(),e.rechecks.now(o))
},[to.value]),G(en,{page:s?`contacts`:`inbox`,socket:e.socket,status:G(s2,{desk:e}),isServing:e.isServing,onKeys:d.showKeys,class:s||u?`desk`:`desk full-width`,children:[G(`main`,{class:u?`shows-list`:``,children:[G(n2,{desk:e,onCommands:d.showCommands}),l?G(op,{}):s?G(lp,{opened:r}):a?G(`div`,{class:`panel`,"data-phase":a.facts.value.phase,"data-session":a.session,children:[G(a1,{desk:e,one:a,onPerson:()=>d.showPerson()}),G(_0,{desk:e,one:a,isOpen:i.value,onClose:()=>i.value=!1})]},a.session):o?G(l2,{desk:e,session:o}):G(c2,{desk:e}),G(u0,{desk:e})]}),t.value&&G(hf,{all:t.value,customer:a?.name??``,onContact:e=>{e.contact_id===a?.facts.value.link?.contact_id?d.showPerson(!0):r.value=e
},onClose:()=>t.value=null}),r.value&&G(go,{summary:r.value,conversation:a&&e.isActive(a.session)?{session:a.session,name:a.name}:void 0,actions:G(fo,{recipient:{name:r.value.names[0]??``,identifiers:r.value.identifiers},onOpen:t=>{r.value=null,e.newMessage.value=t
}}),onOpen:({session:t})=>{r.value=null,e.choose(t)
},onClose:()=>r.value=null}),G(l0,{desk:e}),n.value&&G(mf,{onClose:()=>n.value=!1})]})}
export{Q as C,Y as D,cc as E,uc as O,$ as S,ic as T,rm as _,p4 as a,ef as b,a4 as c,fv as d,uh as f,tm as g,pm as h,f4 as i,J as k,m4 as l,fh as m,u4 as n,g4 as o,dh as p,l4 as r,h4 as s,g6 as t,sv as u,cf as v,ac as w,ud as x,rf as y};