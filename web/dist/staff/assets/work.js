const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./collaboration-InviteDialog.js`,`./shared.js`,`./shared.css`,`./assist-assist.js`,`./channels.js`,`./talk.js`,`./macros.js`,`./talk.css`,`./channels.css`,`./assist.css`,`./actions-actions.js`,`./Values.js`,`./Values.css`,`./RunDetails.js`,`./ArgumentFields.js`,`./email-email.js`,`./Recipients.js`,`./Recipients.css`,`./commands-KeyList.js`,`./palette.css`,`./commands-Palette.js`,`./contacts.js`,`./labels.js`,`./contacts.css`,`./parking-ParkDialog.js`,`./list-AwayDialog.js`,`./inbox-BulkActions.js`,`./inbox.css`,`./followUps-Reply.js`,`./Reply.css`,`./corrections-AfterClose.js`,`./corrections.css`,`./corrections-MergeDialog.js`,`./routing-Routing.js`,`./Routing.js`,`./Routing.css`,`./search-search.js`,`./search.css`,`./inbox-Directory.js`,`./preferences-SavedViews.js`,`./i18n2.js`,`./preferences-Notifications.js`,`./push.js`,`./Notifications.css`,`./review-Review.js`,`./Review.css`,`./preferences-push.js`]))=>i.map(i=>d[i])
;import{$ as ee,$n as B,$r as Y,A,An as i,Ar as a,At as o,B as s,Bn as c,Br as l,C as u,Cn as d,Cr as f,D as p,Dt as m,E as h,En as g,Et as _,F as v,Fn as y,Fr as b,Ft as x,G as S,Gn as C,H,Hn as T,Hr as e,Ht as te,I as ne,In as E,Ir as re,J as ie,Jn as D,Jr as ae,Jt as oe,K as se,Kn as ce,Kr as O,Ln as le,Mn as ue,Mt as de,Nn as z,Nt as fe,O as pe,On as Z,Ot as me,P as he,Pn as ge,Qr as j,R as _e,Rn as et,Rt as tt,S as M,Sn as nt,Sr as N,T as rt,Tn as it,Tt as P,U as at,Un as ot,Ur as F,V as ts,Vn as cn,Vr as I,Vt as lt,W as _i,Wt as rr,X as oi,Xr as ci,Y as mt,Yr as ht,Zr as L,_ as gt,_n,_r,an,at as ti,b as di,bn as pi,br as on,ci as R,cr,ct,dn,dr,dt,ei,en,er,et as hn,fn,fr,ft,g as tr,h as nr,hr,ii,in as ar,ir,it as sr,j as sn,jn as gr,jr as gi,jt as hi,k,kn as _t,kr as si,kt as gn,ln,lr,lt as t,mn,mr,mt as V,nn,nr as w,nt as ni,or,ot as ri,p as ai,pn,pr,pt,qn as li,qr as U,qt as ui,ri as W,rn,rt as fi,si as G,tn,tt as mi,un,ur,ut,v as ea,vn as ta,vr as na,vt as ra,w as ia,wn as aa,wt as oa,x as sa,xn as ca,y as la,yn as ua,yr as da,z as fa,zn as pa,zt as K}from"./shared.js";import{B as ma,C as ha,D as ga,F as _a,H as eo,J,K as to,M as no,O as ro,P as io,Q as ao,S as oo,T as so,V as co,a as lo,i as uo,it as fo,n as po,nt as mo,o as ho,ot as go,q as _o,rt as es,st,t as ns,w as rs,x as is,y as as}from"./channels.js";import{A as os,C as ss,D as cs,E as ls,F as us,L as ds,M as fs,O as ps,R as ms,S as hs,T as gs,b as _s,i as ec,l as tc,n as nc,o as rc,r as ic,s as ac,t as oc,u as sc,x as cc,y as lc,z as uc}from"./talk.js";import{i as dc,n as fc,r as pc,t as mc}from"./macros.js";import{d as hc,f as gc,i as _c,n as el,r as tl}from"./contacts.js";var q=e({"title.calm":`Holdfast Inbox`,"title.offer":`{name} is waiting`,"title.unread":`({count}) Holdfast Inbox`,"notify.reply":`New message: {name}`,"notify.offer":`{name} is waiting for you`,"own.ready":`Available`,"own.notReady":`Unavailable`,"own.unsure":`{state} (not confirmed)`,"own.go":`Set to Available`,"own.rest":`Set to Unavailable`,"own.toggle":`Toggle availability`,"own.menu":`Set status`,"away.go":`Away until…`,"away.title":`Absence`,"away.hint":`Your conversations stay yours. Until you return, the team sees at once those that need a reply.`,"away.day":`First day back`,"away.save":`Save`,"away.end":`I am back`,"own.notifications":`Notifications…`,"own.signOut":`Sign out`,"reason.break":`Break`,"reason.lunch":`Lunch`,"reason.after":`After-call work`,"reason.training":`Training`,"sound.off":`Sound: off`,"sound.low":`Sound: low`,"sound.full":`Sound: on`,"offer.title":`Offers`,"offer.left":`seconds left`,"offer.waits":`Wait time {time}.`,"offer.before":`Previously offered to {names}.`,"offer.afterwards":`The chat has ended and needs follow-up.`,"offer.accept":`Accept`,"offer.decline":`Decline`,"offer.acceptWhom":`Accept {name}`,"offer.declineWhom":`Decline {name}`,"list.title":`Conversations`,"list.waiting":`Live: needs reply`,"list.answered":`Live: replied`,"list.filing":`Wrap-up`,"list.finished":`Completed`,"line.writes":`Typing…`,"line.taking":`Connecting…`,"line.draft":`Draft:`,"line.unread":{one:`unread message`,other:`unread messages`},"sheet.title":`Conversation with {name}`,"sheet.back":{one:`Back to list, {count} waiting`,other:`Back to list, {count} waiting`},"sheet.closes":`This chat is inactive and will close in {time} unless a message is sent.`,"sheet.leftMessage":`Left a message`,"sheet.awayEmail":`{name} is away and will get your reply by email, at {email}.`,"sheet.away":`{name} is away and will see your messages on return.`,"lost.since":`Offline since {time}.`,"lost.writeOn":`You can keep typing. Messages are sent when the connection is restored.`,"pending.anyway":`Send anyway`,"pending.again":`Retry`,"pending.back":`Cancel sending`,"write.to":`Message type`,"write.toCustomer":`Reply to {name}`,"write.toColleagues":`Internal note`,"write.unseen":`Not visible to {name}`,"write.whisper":`Add note`,"write.yours":`You can now reply to {name}. This is still an internal note.`,"write.lostFile":`The browser no longer has {file}. Attach it again.`,"write.whisperHint":`Write an internal note`,"write.how":`{key}: internal note`,"write.back":`{key}: reply to customer`,"responses.open":`Responses`,"responses.title":`Responses`,"responses.seen":`Preview for {name}`,"responses.noFile":`Remove attachment`,"responses.take":`insert`,"responses.none":`No matching responses. Press Enter to send the text as typed.`,"choices.open":`Add quick replies`,"choices.lines":`Quick replies, one per line`,"choices.drop":`Remove quick replies`,"transfer.go":`Transfer`,"transfer.long":`Transfer to a queue or agent`,"transfer.to":`Queue or agent`,"transfer.queue":`Queue`,"transfer.agentAway":`{name} cannot accept now. The customer will wait, or get another agent.`,"transfer.queueAway":`Nobody in this queue can accept now. The customer will wait.`,"transfer.note":`Transfer note`,"transfer.unknown":`No queue or agent is named {name}. Choose one of: {names}.`,"more.title":`More`,"more.close":`End chat and start wrap-up`,"more.leave":`Return to queue`,"more.leaveCoaching":`Leave conversation`,"done.taking":`Connecting to {name}…`,"done.file":`The chat has ended. Choose an outcome and complete it.`,"done.done":`Completed.`,"done.unsent":`Your reply was not sent`,"done.as":`Completed: {result}.`,"done.next":`Next: {name}`,"done.close":`Dismiss`,"person.title":`Customer`,"person.long":`Show customer details and history`,"person.close":`Close`,"person.proved":`Verified: {identity}`,"person.said":`Unverified`,"past.title":`Previous conversation: {service}, {day}`,"past.back":`Back to current conversation`,"past.loads":`Loading conversation…`,"notes.later":`Cancel`,"people.title":`Participants`,"people.you":`You`,"people.away":`Away`,"people.writes":`Typing`,"people.watches":`Monitoring`,"people.coaches":`Coaching`,"people.bot":`Bot`,"people.youAnswer":`Agent`,"people.answers":`Agent`,"finish.long":`Complete with an outcome`,"finish.result":`Outcome`,"finish.note":`Closing note`,"finish.go":`Complete`,"finish.unknown":`No outcome is named {name}. Choose one of: {names}.`,"embedded.notYours":`This conversation appears here when it is offered or assigned to you.`,"empty.title":`No open conversations`,"empty.nobody":`No customers waiting`,"empty.queued":{one:`{count} live chat in the queue`,other:`{count} live chats in the queue`},"empty.offer":`Select Accept or press {key}.`,"empty.some":`No conversation selected`,"empty.ready":`You are available. A sound plays when a live chat is offered to you.`,"empty.notReady":`You are unavailable, so no live chats are offered to you.`,"status.room":`of {capacity} live chats`,"status.line":{one:`{count} in queue, waiting {time}`,other:`{count} in queue, longest wait {time}`},"status.nobody":`0 in queue`,"status.unsent":{one:`{count} unsent message`,other:`{count} unsent messages`},"status.try":`Reconnect now`,"status.mute":`Click anywhere to enable sound`,"trouble.close":`Close`,"commands.title":`Commands`,"commands.here":`Conversation with {name}`,"commands.self":`You`,"commands.others":`Conversations`,"commands.none":`No matches`,"commands.choose":`select`,"commands.do":`run`,"keys.title":`Keyboard shortcuts`,"keys.accept":`Accept offer`,"keys.decline":`Decline offer`,"keys.next":`Next conversation`,"keys.previous":`Previous conversation`,"keys.nth":`Go to conversation 1 to 9`,"keys.part":`Move between panels`,"keys.write":`Focus the message box`,"keys.change":`{command}, {key}: change shortcut`,"keys.press":`Press keys`,"keys.how":`To change a shortcut, select it and press the new keys. Escape restores the default.`,"keys.taken":`{key} is already in use.`,"keys.bare":`{key} is needed for typing. Combine it with Ctrl or Alt.`,"keys.close":`Close`,"reason.noAnswer":`No answer`,"own.noAnswer":`You are now unavailable because of missed offers.`,"status.load":`of {capacity} capacity in use`,"status.external":`External work: {names}`,"person.verified":`Verified`,"person.previous":`Last agent`,"commands.findContacts":`Search commands, conversations and contacts`,"commands.contacts":`Contacts`,"why.title":`Why me:`,"why.preferred":`You are this customer's preferred agent.`,"why.only":`You are the only eligible agent.`,"why.first":`Best match of {count} eligible agents, idle for {idle}.`,"why.skills":`Skills: {skills}.`,"why.expanded":`Routing was expanded to tier {tier}.`,"offer.consult":`{name} asks for a consult`,"offer.conference":`{name} invites you to a conference`,"offer.transferred":`Transferred by {name}`,"offer.colleague":`A colleague`,"pull.takeWhom":`Take {name}`,"invite.go":`Invite`,"invite.long":`Invite a colleague`,"invite.find":`Search by name, skill or queue`,"invite.whom":`Colleague or queue`,"invite.load":`load {load} of {capacity}`,"invite.available":`{count} available`,"invite.signedOut":`Signed out`,"invite.mode":`Type`,"invite.consult":`Consult`,"invite.consultHint":`Hidden from {name}. The colleague writes only internal notes.`,"invite.conference":`Conference`,"invite.conferenceHint":`The colleague joins visibly and can write to {name}.`,"invite.note":`Note for the colleague`,"invite.notSignedIn":`This colleague is not signed in.`,"invite.atCapacity":`This colleague does not have enough free capacity.`,"people.consult":`Consulting`,"people.conference":`In conference`,"people.invited.consult":`Asked to consult`,"people.invited.conference":`Invited to conference`,"colleague.conference":`Add to conference`,"colleague.conferenceWhom":`Add {name} to the conference`,"colleague.transfer":`Transfer`,"colleague.transferWhom":`Transfer to {name}`,"colleague.remove":`Remove`,"colleague.removeWhom":`Remove {name}`,"colleague.cancelWhom":`Cancel the invitation to {name}`,"colleague.leave.consult":`Leave consult`,"colleague.leave.conference":`Leave conference`,"transfer.step":`Flow step`,"transfer.toOrStep":`Queue, agent or flow step`,"transfer.return":`Offer the conversation to me afterwards`,"park.go":`Snooze`,"park.long":`Snooze this conversation`,"park.hint":`Until the customer writes, or until:`,"park.until":`Snooze until {due}`,"park.options":`More options`,"park.due":`Until`,"park.workbin":`Keep for`,"park.onDue":`If the customer has not written by then`,"park.route":`Open it again`,"park.close":`Complete it`,"park.note":`Note for the next agent`,"park.send":`Send and snooze`,"done.parked":`Snoozed until {due}.`,"followUp.unanswered":`Not answered`,"followUp.action":`Check action`,"followUp.delayed":`The reply has not been sent yet. Holdfast keeps trying, and then takes it off this list.`,"followUp.undelivered":`Not delivered`,"followUp.text":`Your reply`,"followUp.send":`Send reply`,"followUp.dismiss":`Dismiss`,"followUp.close":`Close`,"followUp.gone":`A colleague has already replied to this conversation or dismissed it.`,"followUp.channel":`Your reply starts a new conversation on the customer's channel.`,"followUp.email":`The customer gets your reply by email and in the chat window.`,"followUp.template":`The reply window has closed. You can only send an approved template.`,"followUp.no_email_address":`There is no email address to write to. The customer sees your reply only if they return to the chat.`,"followUp.no_public_url":`This service sends no email without a public URL. The customer sees your reply only if they return to the chat.`,"followUp.no_mail_server":`Email is not set up. The customer sees your reply only if they return to the chat.`,"followUp.email_bounced":`The email address was rejected. The customer sees your reply only if they return to the chat.`,"followUp.email_failed":`The last email could not be sent. If your reply fails too, the conversation is listed again.`,"followUp.session_open":`A later conversation with this customer is open. Reply there.`,"followUp.unconfigured":`The customer cannot be reached: the channel no longer exists, or the unit has no service.`,"followUp.opted_out":`The customer cannot be reached: they have opted out of messages on this channel.`,"followUp.blocked":`The customer cannot be reached while they are blocked.`,"followUp.reply_window_closed":`The customer cannot be reached: the reply window has closed, and the channel has no template.`,"workbin.resume":`Resume`,"workbin.resumeWhom":`Resume {name}`,"thread.title":`Earlier in this thread`,"tags.title":`Conversation tags`,"tags.add":`Add tag`,"line.overdue":`Overdue`,"sheet.overdue":`The reply to {name} is overdue.`,"list.compose":`Start a conversation`,"list.rejected":`Not saved: {name}`,"done.why":`Why?`,"done.whyLong":`Routing details`,"done.coach":`Monitor or coach`,"finish.spam":`Mark as spam`,"finish.uploading":`The conversation is completed as soon as your message and its files have been sent.`,"finish.fileFailed":`Still open: a message or file was not sent. Send it again or remove it first.`,"finish.noReply":`No reply needed`,"finish.send":`Send and complete`,"assign.go":`Assign`,"assign.title":`Assign this conversation`,"assign.me":`Assign to me`,"assign.find":`Find a colleague or team`,"assign.queue":`Team, unassigned`,"mention.title":`Colleagues`,"mention.hint":`Write an internal note. Type @ to notify a colleague.`,"mention.notifies":`Notifies {names}`,"sheet.replying":{one:`{names} is replying…`,other:`{names} are replying…`},"sheet.replyDue":`Reply by {due}`},{de:()=>I(()=>import(`./desk-de.js`),[],import.meta.url)})
,nl={commands:`Ctrl K`,keys:`?`,accept:`Alt A`,decline:`Alt N`,ready:`Alt R`,next:`Alt ↓`,previous:`Alt ↑`,nth:`Alt 1…9`,whisper:`Alt W`,transfer:`Alt T`,person:`Alt P`,finish:`Ctrl E`,part:`F6`,write:`Esc`,invite:`Alt I`,tag:`Alt G`,park:`Alt L`,sendAndPark:`Ctrl Enter`,sendAndComplete:`Ctrl Shift Enter`}
,n=[`keys`,`nth`,`part`,`write`,`sendAndPark`,`sendAndComplete`]
,rl=new _r(`localStorage`,`holdfast.desk.`)
,il=Y(rl.get(`keys`)??{})
,X=e=>il.value[e]??nl[e]
;function r(e,t){let n=Object.keys(nl)
;if(t&&n.some(n=>n!==e&&X(n)===t))return!1;let{[e]:r,...i}=il.value
;return il.value=t&&t!==nl[e]?{...i,[e]:t}:i,rl.set(`keys`,il.value),!0}
var al={ArrowDown:`↓`,ArrowUp:`↑`,Escape:`Esc`," ":`Space`}
;function ol({key:e,code:t,altKey:n,ctrlKey:r,metaKey:i,shiftKey:a}){if(n&&r)return null;let o=/^[a-z0-9]$/i.test(e)?e:t.match(/^(?:Key|Digit)(.)$/)?.[1]??e
,s=al[e]??(n?o:e)
,c=[(r||i)&&`Ctrl`,n&&`Alt`,a&&s.length>1&&`Shift`].filter(Boolean)
;return[...c,s.length===1&&c.length?s.toLocaleUpperCase(`en`):s].join(` `)}
function sl(e){let t=ol(e)
;if(!t)return null;let n=t.match(/^Alt ([1-9])$/)?.[1]
;if(n)return{name:`nth`,nth:Number(n)};let r=Object.keys(nl).find(e=>X(e)===t)
;return r?{name:r}:null}
function cl({tier:e,eligible:t,idle_s:n,levels:r}){if(e===0)return q(`why.preferred`);let i=ot(r)
;return[t>1?q(`why.first`,{count:t,idle:ct(n)}):q(`why.only`),i&&q(`why.skills`,{skills:i}),e>1&&q(`why.expanded`,{tier:e})].filter(Boolean).join(` `)}
function ll({mode:e,from:t,nick:n,session:r},i){if(e)return q(`offer.${e}`,{name:t?F(Z(t)):q(`offer.colleague`)});let a=A(n,r)
;return q(i,{name:i===`title.offer`?a:F(a)})}
function ul({offer:e,rings:t,onAccept:n,onDecline:r}){let{nick:i,service:a,queue:o,since:s,afterwards:c,agents:l=[],deadline:u,heard:d,mode:f,reasons:p,channel:m}=e
,h=e.note||e.summary||e.first
,_=Date.parse(u)
,v=Math.max(0,Math.ceil((_-ti.value)/1e3))
,y=A(i,e.session)
,b=[a&&T(a),pa(o)].filter((e,t,n)=>e&&n.indexOf(e)===t)
,x=l.map(Z).join(`, `)
,S=g(`span`,{class:`left`,children:[v,g(`span`,{class:`unseen`,children:[` `,q(`offer.left`)]})]})
,C=g(`div`,{class:`tide`,style:{"--t":(_-ti.value)/Math.max(1,_-d)}})
;return t?g(`li`,{class:`offer rings ${f||p||e.from?`explained`:``}`,"data-reservation":e.reservation,children:[g(`div`,{class:`row`,children:[g(`div`,{class:`grow`,children:[g(`b`,{dir:`auto`,children:y}),g(`p`,{class:`row small-text soft`,children:[m?g(go,{channel:m}):g(aa,{size:`small`}),g(`span`,{class:`cut`,children:b.join(`, `)})]})]}),S]}),f&&g(`b`,{children:ll(e,`title.offer`)}),!f&&e.from&&g(`b`,{children:q(`offer.transferred`,{name:F(Z(e.from))})}),h&&g(`p`,{class:`first`,dir:`auto`,title:h,children:h}),c&&g(`p`,{class:`small-text`,children:q(`offer.afterwards`)}),!c&&!f&&(s||x)&&g(`p`,{class:`small-text soft`,children:[s&&q(`offer.waits`,{time:ct(ri(s))}),` `,x&&q(`offer.before`,{names:F(x)})]}),p&&!f&&g(`p`,{class:`small-text soft why-me`,children:[g(`b`,{children:q(`why.title`)}),` `,cl(p)]}),g(`div`,{class:`row`,children:[g(P,{primary:!0,class:`grow`,onClick:n,children:[q(`offer.accept`),` `,g(`kbd`,{children:X(`accept`)})]}),g(P,{onClick:r,children:q(`offer.decline`)})]}),C]}):g(`li`,{class:`offer brief`,"data-reservation":e.reservation,children:[g(`b`,{class:`cut grow`,dir:`auto`,title:[b.join(`, `),h].filter(Boolean).join(`
`),children:f?`${q(`invite.${f}`)}: ${y}`:y}),g(go,{channel:m,bare:!0}),S,g(P,{small:!0,"aria-label":q(`offer.acceptWhom`,{name:y}),onClick:n,children:q(`offer.accept`)}),g(P,{bare:!0,small:!0,iconLabel:q(`offer.declineWhom`,{name:y}),icon:K,onClick:r}),C]})}
var dl={link:null,consults:[],invitedAs:null,parked:null,inbox:null,completing:null,mergedInto:``,mention:0,wasMentioned:!1,tags:[],overdue:null,phase:`taking`,isClosed:!1,service:``,channel:``,queue:``,unit:``,thread:``,isOwnStart:!1,assigned:``,customer:0,nick:``,contact:{},data:{},email:null,identity:``,me:0,audience:`all`,here:new Map,since:null,last:null,read:0,disposition:``,closesAt:null,doneAt:``}
,fl=({phase:e,audience:t,invitedAs:n})=>e===`open`&&t===`all`&&!n
,pl=({inbox:e,isClosed:t})=>e?.why===`with_bot`&&!t
,ml=e=>e.overdue!==null&&fl(e)
,hl=({phase:e})=>e!==`done`&&e!==`reading`
,gl=(e,t)=>e.phase===`done`?e:{...e,phase:`done`,since:null,closesAt:null,doneAt:t}
,_l=(e,t,n,r)=>e.last&&e.last.seq===t?{...e,last:{...e.last,text:n,...r&&{edit:r}}}:e
;function eu(e,{of:t,ranges:n}){let{last:r}=e
,i=r&&(r.edit??r.seq)===t
;return{...e,last:i?{...r,text:on(r.text,n)}:r}}
function tu(e,t,n){let r={...e,assigned:t.agent}
;return t.agent===n?{...r,phase:e.isClosed?`wrap-up`:`open`}:r}
function nu(e,t,n){let r={...e,...function(e,t,n){let r=e=>({consults:e,invitedAs:e.findLast(({agent:e})=>e===n)?.mode??null})
;switch(t.type){case`identified`:return{link:t};case`consult_requested`:return r([...e.consults,{consult:t.seq,mode:t.mode,target:t.target,agent:``}]);case`consult_offered`:case`consult_offer_ended`:return{};case`consult_accepted`:return r(e.consults.map(e=>e.consult===t.consult?{...e,agent:t.agent}:e));case`consult_ended`:return r(e.consults.filter(({consult:e})=>e!==t.consult));case`parked`:return{parked:t,overdue:null};case`unparked`:return{parked:null};case`inbox_changed`:return t.why===`routed`?{inbox:null}:{inbox:t,...t.state===`open`&&{parked:null},...!t.waiting_since&&{overdue:null}};case`seen`:return t.agent===n&&t.through>=e.mention?{mention:0}:{};case`completing`:return{completing:t};case`completion_canceled`:return{completing:null};case`linked`:return t.relation===`merged_into`?{mergedInto:t.linked_session}:{};case`tags_changed`:return t.of===`contact`?{}:{tags:[...new Set([...e.tags,...t.added])].filter(e=>!t.removed.includes(e))};case`rule_applied`:case`action`:case`follow_up_resolved`:return{};case`reply_deadline_missed`:return{overdue:t.kind}}}(e,t,n)}
;return t.type===`parked`?{...r,closesAt:null}:!e.invitedAs&&r.invitedAs===`consult`?{...r,since:t.at}:e.invitedAs&&!r.invitedAs&&e.assigned!==n?gl(r,t.at):r}
function ru(e,t,n){let r=new Map(e.here).set(t.party,t)
;return t.role===`customer`?{...e,here:r,customer:t.party,nick:t.nick??``}:t.agent===n?{...e,here:r,phase:`open`,me:t.party,audience:t.audience??`all`}:{...e,here:r}}
function iu(e,{party:t,reason:n,at:r},i){let a=new Map(e.here)
;a.delete(t);
let o={...e,here:a}
;return e.audience!==`all`&&(e.invitedAs===`conference`||e.assigned===i)?o:t===e.me&&n!==`closed`&&e.phase===`open`?gl(o,r):o}
function au(e,t){let n=ou(e,t)
;if(e.invitedAs!==`consult`||t.audience!==`staff`)return n;let{seq:r,by:i=0,text:a,at:o}=t
;return{...n,last:{seq:r,text:a,at:o,by:i},since:i===e.me?null:e.since??o}}
function ou(e,{seq:t,by:n=0,text:r,at:i,audience:a,external:o,new_text:s}){if(a!==void 0&&a!==`all`)return e;let c=e.here.get(n)
,l={...e,closesAt:null,last:{seq:t,text:r,at:i,by:n,...s&&{new_text:s}}}
;return n===e.customer&&n?l:o||c?.role===`agent`||c?.role===`supervisor`?{...l,overdue:null}:e}
function su(e,t){let{by:n=0}=t
;if(t.kind===`read`)return n===e.me&&n?{...e,read:Math.max(e.read,t.read)}:e;if(t.kind===`file`&&t.attachment)return e.last?.text?e:_l(e,t.attachment,t.name);if(t.kind===`file`)return au(e,{...t,type:`message`,text:t.name});if(t.kind!==`nick`)return cs(t)?{...e,closesAt:null}:e;let{nick:r}=t
,i=cu(e.here,n,{nick:r})
;return{...e,here:i,nick:n===e.customer?r:e.nick}}
function cu(e,t,n){let r=e.get(t)
;return r?new Map(e).set(t,{...r,...n}):e}
function lu(e,t={},n=[]){let r={...e,...t}
;for(let e
 of n)delete r[e];
return r}
var uu=Y(document.hasFocus())
,du=()=>{uu.value=document.hasFocus()
}
;for(let e
 of[`focus`,`blur`])window.addEventListener(e,du);
document.addEventListener(`visibilitychange`,du);
var fu=null
;addEventListener(`focusin`,({target:e})=>{e.closest?.(`dialog`)||(fu=e)
});
var pu=3
,mu=120
,hu=[[659,0],[880,.16]]
,gu=Y(!1)
,_u=null
;function ed(){if(!(_u??=typeof AudioContext>`u`?null:new AudioContext)||_u.state===`running`)return;let{state:e}=_u
;_u.resume().then(()=>{gu.value=!1
}),gu.value=e===`suspended`&&!navigator.userActivation?.hasBeenActive
}
function td(e,t,n){if(!_u)return null;let r=_u.createOscillator()
,i=_u.createGain()
;return r.frequency.value=t,i.gain.setValueAtTime(0,e),i.gain.linearRampToValueAtTime(n,e+.02),i.gain.exponentialRampToValueAtTime(.001,e+.5),r.connect(i).connect(_u.destination),r.start(e),r.stop(e+.5),r}
function nd(e){ed(),td(_u?.currentTime??0,587,e/2)
}
function rd(e,t,n){if(typeof Notification>`u`||Notification.permission!==`granted`)return null;try{let r=new Notification(e,t)
;return r.onclick=()=>{window.focus(),n?.()
},r}catch{return null}}
var id=(e,t,n=``)=>`data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${it}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${n}</svg>`)}`
,ad={calm:id(`#0b5f74`,`#fff`),unread:id(`#0b5f74`,`#fff`,`<circle cx="19" cy="5" r="5" fill="#f3b766"/>`),rings:id(`#d23a2b`,`#fff`)}
;function od(e,t){document.title!==t&&(document.title=t);
let n=document.querySelector(`link[rel="icon"]`)
;n&&n.href!==ad[e]&&(n.href=ad[e])
}
var sd=class{constructor(e){this.isFirst=!navigator.locks,this.id=N(),this.looked=new Set,this.ended=new AbortController;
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
,ld=new _r(`localStorage`,`holdfast.desk.`)
,ud={off:0,low:.06,full:.25}
,dd=Y(ld.get(`loudness`)??`full`)
;function fd(){typeof Notification<`u`&&Notification.permission==="default"&&Notification.requestPermission()
}
var Q=e({views:`Views`,"view.mine":`Mine`,"view.follow_up":`Follow-up`,"view.all":`All`,"empty.mine":`Nothing is assigned to you. New work is under Team.`,"empty.follow_up":`No conversations need a follow-up.`,partial:`This list may be incomplete at the moment.`,"status.waiting":`Waiting`,"status.active":`Active`,"status.wrap_up":`Wrap-up`,"status.unassigned":`Unassigned`,"status.parked":`Snoozed`,"status.follow_up":`Needs follow-up`,"status.closed":`Completed`,select:`Select {name}`,"select.all":`Select all`,selected:`{count} selected`,actions:`Actions for the selection`,take:`Take`,assign:`Assign`,tag:`Tag`,close:`Complete`,"assign.title":{one:`Assign {count} conversation`,other:`Assign {count} conversations`},"assign.hint":`Snoozed conversations move to this agent and stay snoozed.`,"assign.how":`Handover`,"assign.offer":`Offer now, then to colleagues`,"assign.keep":{one:`Keep for them for {count} hour`,other:`Keep for them for {count} hours`},"assign.kept":`They return to the queue after that time, or when the customer writes. Reply deadlines stop. Live chats cannot wait, and are offered now.`,"tag.title":{one:`Tag {count} conversation`,other:`Tag {count} conversations`},"tag.name":`Tag`,"close.title":{one:`Complete {count} conversation`,other:`Complete {count} conversations`},"close.hint":`Open chats end for the customer too, and unanswered ones move to Needs follow-up. Selected follow-ups are dismissed. That cannot be undone, except in the team inbox.`,"close.none":`None`,results:`Results`,"results.running":`Working on {number} of {total}…`,"results.done":`{done} of {total} succeeded`,"results.hide":`Hide results`,"done.taken":`Taken`,"done.transferred":`Transferred to {name}`,"done.offered":`Queued for {name}, or else the next available agent`,"done.moved":`Kept for {name}`,"done.tagged":`Tagged {name}`,"done.closed":`Completed`,"done.dismissed":`Follow-up dismissed`,"done.left":`Still open, because a colleague is in it`,"failed.notYours":`Take this conversation first.`,"failed.taken":`{name} has taken this conversation in the meantime.`,"failed.unread":`Skipped: the customer has written again`,"failed.woken":`This conversation is no longer snoozed.`,"failed.ended":`This conversation has already ended.`,"failed.target":`This queue or agent cannot serve the conversation.`,unreadable:`Take this conversation to read it.`,withBot:`With the bot`,"withBot.hint":`Your reply takes over.`,takeOver:`Take over`,reopen:`Reopen`,loading:`Loading…`,pages:`List pages`,page:`Page {number}`,"page.empty":`This page has no entries.`,previous:`Previous`,next:`Next`,"contacts.search":`Search`,"contacts.example":`Name, email, phone or customer number`,"contacts.count":{one:`{count} contact`,other:`{count} contacts`},"contacts.paged":`This list is unsorted, because there are too many contacts. Search to find a person.`,"contacts.first":`The first {count} matches. Type more to narrow them.`,"contacts.none":`No contacts match.`,"contacts.empty":`No contacts yet. Customers appear here when they identify themselves, or when an admin imports them.`,"contacts.type":`Type the start of a name, or an email address, phone number or customer number.`,"view.team":`Team`,"view.open":`Open`,"view.snoozed":`Snoozed`,"view.go":`Go to {name}`,"empty.team":`Nobody is waiting for the team.`,"empty.open":`No conversations are open.`,"empty.snoozed":`No conversations are snoozed.`,"empty.filtered":`Nothing in this list matches.`,omitted:`Live chats not shown: {count}.`,"group.queued":`In the queue`,"group.live":`Live chats`,"group.mentions":`Mentions`,"group.waiting":`Needs reply`,"group.bot":`With the bot`,"group.answered":`Replied`,"group.snoozed":`Snoozed`,"group.follow_up":`Needs follow-up`,"status.open":`Open`,"status.late":`Waiting over {time}`,"status.overdue":`Overdue`,mentioned:`Mentioned`,unread:`Unread`,more:`Show more`,search:`Search this list`,"search.all":`Search all conversations`,filter:`Filter`,"filter.state":`Status`,"filter.queue":`Queue`,"filter.service":`Service`,"filter.channel":`Channel`,"filter.agent":`Agent`,"filter.unit":`Unit`,"filter.tag":`Tag`,checked:`Only the first {count} conversations were checked. Show more checks the next ones.`,"filter.web":`Web chat`,"filter.any":`Any`,"filter.remove":`Remove filter: {label}`,"select.none":`Clear selection`,spam:`Spam`,"done.assigned":`Assigned to {name}`,undo:`Undo`,"done.undone":`Open again`,"done.merged":`Merged into another conversation`,"merge.open":`Open that conversation`,"reopen.silently":`Reopen without a message`,"note.add":`Add a note`,"note.text":`Internal note`,merge:`Merge`,"merge.title":`Merge into another email`,"merge.hint":`This conversation closes. Its messages and later replies appear in the one that you choose. A merge cannot be undone.`,"merge.none":`This customer has no other open email on this channel.`,"merge.confirm":`{source} and {target} are the same person. Replies go only to {target}.`,"merge.unverified":`{address} (not verified)`,"done.spam":`Marked as spam`,conversation:`Conversation`,gone:`This conversation does not exist, or you do not have access to it.`,erased:`This conversation was erased. Its messages and files no longer exist.`},{de:()=>I(()=>import(`./inbox-de.js`),[],import.meta.url)})
;function pd(e,{consult:t,mode:n,agent:r}){let i=e.facts.value.consults.some(e=>!e.agent&&`agent`in e.target&&e.target.agent===r)
,a=(e,t)=>({name:e,label:q(`colleague.${e}Whom`,{name:Z(r)}),run:t})
;return[...n===`consult`&&!i?[a(`conference`,()=>e.request({op:`consult`,agent:r,mode:`conference`}))]:[],a(`transfer`,()=>e.request({op:`transfer`,agent:r})),a(`remove`,()=>e.request({op:`end_consult`,consult:t}))]}
function md({one:e,consult:t}){let n=[`consult`,`transfer`,`end_consult`].some(t=>e.isPending(t))
;return g(`div`,{class:`colleague-actions`,role:`group`,"aria-label":Z(t.agent),children:pd(e,t).map(({name:e,label:t,run:r})=>g(P,{small:!0,title:t,disabled:n,onClick:r,children:q(`colleague.${e}`)},e))})}
function hd({one:e,consult:{consult:t,mode:n,target:r}}){let i=tc(r)
;return g(`li`,{children:[g(oa,{icon:tt}),g(`span`,{class:`grow cut`,children:i}),g(`span`,{class:`small-text soft`,children:q(`people.invited.${n}`)}),fl(e.facts.value)&&g(P,{bare:!0,small:!0,"aria-label":q(`colleague.cancelWhom`,{name:i}),onClick:()=>e.request({op:`end_consult`,consult:t}),children:q(`notes.later`)})]})}
var gd=t(async()=>(await I(async()=>{let{InviteDialog:e}=await import(`./collaboration-InviteDialog.js`)
;return{InviteDialog:e}},__vite__mapDeps([0,1,2]),import.meta.url)).InviteDialog)
,_d=t(async()=>(await I(async()=>{let{Articles:e}=await import(`./assist-assist.js`)
;return{Articles:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).Articles)
,ef=t(async()=>(await I(async()=>{let{AssistBar:e}=await import(`./assist-assist.js`)
;return{AssistBar:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).AssistBar)
,tf=t(async()=>(await I(async()=>{let{Summary:e}=await import(`./assist-assist.js`)
;return{Summary:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).Summary)
,nf=t(async()=>(await I(async()=>{let{Translation:e}=await import(`./assist-assist.js`)
;return{Translation:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).Translation)
,rf=t(async()=>(await I(async()=>{let{ActionCards:e}=await import(`./actions-actions.js`)
;return{ActionCards:e}},__vite__mapDeps([10,11,1,2,12,13,14]),import.meta.url)).ActionCards)
,af=t(async()=>(await I(async()=>{let{ActionPanel:e}=await import(`./actions-actions.js`)
;return{ActionPanel:e}},__vite__mapDeps([10,11,1,2,12,13,14]),import.meta.url)).ActionPanel)
,of=t(async()=>(await I(async()=>{let{EmailBox:e}=await import(`./email-email.js`)
;return{EmailBox:e}},__vite__mapDeps([15,16,1,2,4,5,6,7,8,17]),import.meta.url)).EmailBox)
,sf=t(async()=>(await I(async()=>{let{NewMessage:e}=await import(`./email-email.js`)
;return{NewMessage:e}},__vite__mapDeps([15,16,1,2,4,5,6,7,8,17]),import.meta.url)).NewMessage)
,cf=t(async()=>(await I(async()=>{let{ReplyRecipients:e}=await import(`./email-email.js`)
;return{ReplyRecipients:e}},__vite__mapDeps([15,16,1,2,4,5,6,7,8,17]),import.meta.url)).ReplyRecipients)
,lf=t(async()=>(await I(async()=>{let{KeyList:e}=await import(`./commands-KeyList.js`)
;return{KeyList:e}},__vite__mapDeps([18,1,2,19]),import.meta.url)).KeyList)
,uf=t(async()=>(await I(async()=>{let{Palette:e}=await import(`./commands-Palette.js`)
;return{Palette:e}},__vite__mapDeps([20,1,2,21,5,6,7,22,4,8,23,19]),import.meta.url)).Palette)
,df=t(async()=>(await I(async()=>{let{ParkDialog:e}=await import(`./parking-ParkDialog.js`)
;return{ParkDialog:e}},__vite__mapDeps([24,1,2]),import.meta.url)).ParkDialog)
,ff=t(async()=>(await I(async()=>{let{AwayDialog:e}=await import(`./list-AwayDialog.js`)
;return{AwayDialog:e}},__vite__mapDeps([25,1,2]),import.meta.url)).AwayDialog)
,pf=t(async()=>(await I(async()=>{let{BulkBar:e}=await import(`./inbox-BulkActions.js`)
;return{BulkBar:e}},__vite__mapDeps([26,1,2,27]),import.meta.url)).BulkBar)
,mf=t(async()=>(await I(async()=>{let{Reply:e}=await import(`./followUps-Reply.js`)
;return{Reply:e}},__vite__mapDeps([28,1,2,4,5,6,7,8,16,17,29]),import.meta.url)).Reply)
,hf=t(async()=>(await I(async()=>{let{AfterClose:e}=await import(`./corrections-AfterClose.js`)
;return{AfterClose:e}},__vite__mapDeps([30,1,2,5,6,7,31]),import.meta.url)).AfterClose)
,gf=t(async()=>(await I(async()=>{let{MergeDialog:e}=await import(`./corrections-MergeDialog.js`)
;return{MergeDialog:e}},__vite__mapDeps([32,1,2,4,5,6,7,8,31]),import.meta.url)).MergeDialog)
,_f=t(async()=>(await I(async()=>{let{Routing:e}=await import(`./routing-Routing.js`)
;return{Routing:e}},__vite__mapDeps([33,34,1,2,35]),import.meta.url)).Routing)
,ep=t(async()=>(await I(async()=>{let{Finder:e}=await import(`./search-search.js`)
;return{Finder:e}},__vite__mapDeps([36,1,2,4,5,6,7,8,21,22,23,37]),import.meta.url)).Finder)
,tp=t(async()=>(await I(async()=>{let{ItemSheet:e}=await import(`./search-search.js`)
;return{ItemSheet:e}},__vite__mapDeps([36,1,2,4,5,6,7,8,21,22,23,37]),import.meta.url)).ItemSheet)
,np=t(async()=>(await I(async()=>{let{Matches:e}=await import(`./search-search.js`)
;return{Matches:e}},__vite__mapDeps([36,1,2,4,5,6,7,8,21,22,23,37]),import.meta.url)).Matches)
,rp=t(async()=>(await I(async()=>{let{RecordDetails:e}=await import(`./search-search.js`)
;return{RecordDetails:e}},__vite__mapDeps([36,1,2,4,5,6,7,8,21,22,23,37]),import.meta.url)).RecordDetails)
,ip=t(async()=>(await I(async()=>{let{Directory:e}=await import(`./inbox-Directory.js`)
;return{Directory:e}},__vite__mapDeps([38,1,2,21,5,6,7,22,4,8,23,27]),import.meta.url)).Directory)
,ap=t(async()=>(await I(async()=>{let{SavedViews:e}=await import(`./preferences-SavedViews.js`)
;return{SavedViews:e}},__vite__mapDeps([39,1,2,40]),import.meta.url)).SavedViews)
,op=t(async()=>(await I(async()=>{let{SaveView:e}=await import(`./preferences-SavedViews.js`)
;return{SaveView:e}},__vite__mapDeps([39,1,2,40]),import.meta.url)).SaveView)
,sp=t(async()=>(await I(async()=>{let{NotificationsDialog:e}=await import(`./preferences-Notifications.js`)
;return{NotificationsDialog:e}},__vite__mapDeps([41,1,2,40,42,43]),import.meta.url)).NotificationsDialog)
,cp=[`mine`,`team`,`open`,`snoozed`,`follow_up`,`all`]
,$=L(()=>[...cp,`contacts`].find(e=>e===u.value.view)??`mine`)
,lp=()=>matchMedia(`(max-width: 720px)`).matches
;function up(e){let t=Object.keys(u.peek()).filter(e=>e!==`open`||lp())
;return{...Object.fromEntries(t.map(e=>[e,``])),view:e}}
var dp={waiting:`team`,parked:`snoozed`}
;function fp(){let[e,t=``,n]=location.hash.slice(1).split(`/`)
;e===`contacts`&&M(up(e)),e===`inbox`&&M({...up(dp[t]??t),...n&&{open:n}})
}
fp(),addEventListener(`hashchange`,fp);
var pp={mine:an,team:ua,open:de,snoozed:tt,follow_up:ln,all:dn}
,mp=({queue:e})=>B.value||!!z.value?.queues.some(t=>t.pull&&t.queue===e)
,hp=e=>e.board.value?.waiting.filter(t=>mp(t)&&!e.isActive(t.session))??[]
;function gp(e){let{queues:t=[],unattended:n=0,follow_ups:r=0}=e.board.value??{}
,{waiting:i,answered:a,filing:o}=e.order.value
,s=e.lists.assigned.value.filter(({status:e,unread:t,mentioned:n})=>e!==`parked`||t||n)
;return{mine:i.length+a.length+o.length+s.length,team:t.filter(mp).reduce((e,t)=>e+t.waiting,n),follow_up:r}}
function _p({desk:e}){let t=gp(e)
,n=e.lists.unread.value.length>0||e.order.value.waiting.length>0
,r=B.value||!!e.board.value?.unattended||y()
;return g(`nav`,{class:`inbox-views`,"aria-label":Q(`views`),children:[cp.filter(e=>e!==`open`||r).map(e=>{let r=pp[e]
;return g(`a`,{...ia(up(e)),"aria-current":e===$.value?`true`:void 0,children:[g(r,{}),g(`span`,{class:`cut`,children:Q(`view.${e}`)}),!!t[e]&&g(`span`,{class:e===`mine`&&n?`count`:`number`,children:t[e]})]},e)}),g(ap,{})]})}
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
;return{value:`agent ${t}`,label:ea(e),hint:[ot(r),i.map(pa).join(`, `)].filter(Boolean).join(` · `),target:{agent:t},status:gt(e)||am(e),disabled:nm(e),warning:tm(e)?``:q(`transfer.agentAway`,{name:F(n||t)})}}
function am({state:e,load:t,capacity:n}){return e===`signed_out`?q(`invite.signedOut`):e!==`ready`&&e!==`not_ready`?``:`${q(e===`ready`?`own.ready`:`own.notReady`)} · ${q(`invite.load`,{load:t,capacity:n})}`}
function om(e,t){let n=E.value?_t.value?.[e]:void 0
,r=n??t.some(t=>t.queues.includes(e)&&tm(t))
,i=n??t.filter(({state:t,queues:n})=>t===`ready`&&n.includes(e)).length
;return{value:`queue ${e}`,label:pa(e),hint:q(`transfer.queue`),target:{queue:e},status:q(`invite.available`,{count:i}),disabled:!1,warning:r?``:q(`transfer.queueAway`)}}
function sm(e){return e.code===`not_signed_in`?q(`invite.notSignedIn`):e.code===`at_capacity`?q(`invite.atCapacity`):V(e)}
function cm(e){let{isOwnStart:t,channel:n,last:r}=e.facts.value
,i=t&&n!==``
,{data:a}=pt(async()=>i?ha(e.session):null,`${e.session} ${i}`,r?.seq)
;return t&&(!a.value||!!a.value.hides_history)}
var lm=5
;async function um(e,t,n){let r=[]
,i=``
;for(let t=0
;t<lm&&(t===0||i);t+=1){let t=await D(`GET /v1/threads/{thread}`,{path:{thread:e},query:{through:n,cursor:i}})
;r.push(...t.records),i=t.cursor??``
}let a=r.findIndex(e=>e.session===t)
;return(a<0?r:r.slice(0,a)).reverse()}
function dm({one:e,thread:t}){let n=cm(e)
,{data:r}=pt(()=>um(t,e.session,n?``:e.through),e.session+n)
;return r.value?.length?g(`nav`,{class:`thread row`,"aria-label":q(`thread.title`),children:[g(`span`,{class:`small-text soft`,children:q(`thread.title`)}),r.value.map(t=>g(P,{bare:!0,small:!0,"aria-current":e.past.value?.session===t.session?`true`:void 0,onClick:()=>e.past.value=t,children:[b(t.started),` `,re(t.started)]},t.session))]}):null}
var fm={session:``,seq:0,nick:``,status:`active`,at:``,service:``,queue:null,channel:null,agent:null,workbin:null,tags:[],overdue:!1,readable:!0,unread:!1,mentioned:!1,undelivered:!1}
,pm=({status:e})=>e===`active`||e===`wrap_up`
;function mm({mentioned:e,inbox:t,agent:n,unread:r},i){return!!(e||(t?t.unread&&(n??i)===i:r))}
var hm=({status:e,at:t,inbox:n})=>e===`waiting`?t:n?.waiting_since??null
,gm=({at:e,inbox:t})=>t?.last_activity??e
;function _m({waiting:e,open:t}){let n=t.filter(({state:e,agent:t})=>e===`online`||t).map(e=>({...e,status:e.state===`online`?e.agent?`active`:`unassigned`:`wrap_up`}))
;return[...e.map(e=>({...e,status:`waiting`})),...n].map(e=>({...fm,...e,nick:e.nick??``,at:e.since,overdue:!!e.overdue}))}
function eh(e){let{session:t,service:n,queue:r,channel:i=null,tags:a=[],started:o}=e
,s=e.ended?e.state===`closed`?`closed`:`wrap_up`:e.parked?`parked`:`open`
,c=e.inbox?e.inbox.assignee:e.last_agent??e.agents.at(-1)??null
;return{...fm,session:t,service:n,queue:r,channel:i,tags:a,at:o,status:s,agent:c,nick:e.contact.name??``}}
var th=[`state`,`queue`,`service`,`channel`,`agent`,`unit`,`tag`]
,nh=e=>Object.fromEntries(th.flatMap(t=>e[t]?[[t,e[t]]]:[]))
,rh=e=>[...th,`text`].some(t=>e[t])
,ih=[`queued`,`live`,`mentions`,`waiting`,`bot`,`answered`,`snoozed`,`follow_up`]
,ah=3e5
;function oh({desk:e,session:t,name:n,channel:r,class:i,badges:a,wait:o,time:s,children:c}){let l=e.chosen.value===t
;return g(`li`,{class:`listed`,children:[g(`a`,{class:`line ${i} ${l?`here`:``}`,"aria-current":l?`true`:void 0,"data-session":t,...ia({open:t},()=>e.choose(t)),children:[g(st,{channel:r??void 0}),g(`span`,{class:`name`,children:[g(`b`,{class:`cut`,dir:`auto`,children:n}),a]}),o?g(sh,{...o}):g(`span`,{class:`time`,children:s}),c]}),g(`label`,{class:`select`,children:g(`input`,{type:`checkbox`,"aria-label":Q(`select`,{name:n}),checked:e.bulk.selected.value.includes(t),onChange:({currentTarget:n})=>e.bulk.select([t],n.checked)})})]})}
function sh({since:e,due:t,isOverdue:n}){let r=Date.parse(e)
,i=n?1:(ti.value-r)/(t?Date.parse(t)-r:ah)
,a=i>=1?`hot`:i>=2/3?`warm`:``
;return g(R,{children:[g(`span`,{class:`time wait ${a}`,children:ct(ri(e))}),g(`span`,{class:`tide ${a}`,style:{"--t":i.toFixed(2)}})]})}
var ch=({agent:e,workbin:t})=>e?la(e):t?ce(t):``
;function lh({session:e,readable:t,status:n,preview:r}){let i=U(null)
,a=t&&!r&&(n!==`follow_up`||B.value||y())
;return G(()=>{let t=a
;return ns(e,()=>t).then(e=>{t&&(i.value=e),t&&e?.isSample&&(uo.value=!0)
}),()=>{t=!1
}},[e,a,n===`unassigned`,ga.value]),i.value}
function uh({desk:e,entry:t,found:n}){let{session:r,status:i,queue:a,channel:o,preview:s,overdue:c}=t
,l=lh(t)
,u=t.subject||l?.subject
,d=hm(t)
,f=mm(t,e.agent)
,p=e.chosen.value!==r&&e.store.get(`session.${r}.draft.all`)
,m=[a?pa(a):T(t.service),...t.tags.map(C)]
,h=n?.result||t.inbox?.with_bot&&Q(`withBot`)||(n||i===`wrap_up`)&&Q(`status.${i}`)
;return g(oh,{desk:e,session:r,name:A(sn(t.nick)||sn(l?.nick)||n?.alias,r),channel:o,class:`${f?`unread`:``} ${n?`hit`:``}`,wait:d?{since:d,due:t.inbox?.reply_by,isOverdue:c}:null,time:g(`time`,{dateTime:gm(t),children:n?.time??gi(gm(t))}),badges:g(R,{children:[t.mentioned?g(`span`,{class:`count mention`,children:Q(`mentioned`)}):f&&g(`span`,{class:`dot on`,children:g(`span`,{class:`unseen`,children:Q(`unread`)})}),t.undelivered&&g(`span`,{class:`overdue`,children:q(`followUp.undelivered`)}),t.action_unknown&&g(`span`,{class:`overdue`,children:q(`followUp.action`)}),c&&g(`span`,{class:`overdue`,children:q(`line.overdue`)})]}),children:[u&&g(`span`,{class:`last subject cut`,dir:`auto`,children:u}),n?.snippets||t.readable&&g(`span`,{class:`last opening cut`,dir:`auto`,children:[p?g(`b`,{class:`draft`,children:[q(`line.draft`),` `]}):s?.from_customer===!1&&g(ln,{size:`small`}),p||s?.from_customer===!1?us(p||(s?.text??``)):(s??l)?.text]}),g(`span`,{class:`details`,children:[g(go,{channel:o??void 0,bare:!0}),g(`span`,{class:`cut grow`,children:m.filter(Boolean).join(` · `)}),g(`span`,{class:`cut end`,children:[h,($.value!==`mine`||t.agent!==e.agent)&&ch(t)].filter(Boolean).join(` · `)})]})]})}
var dh=`finish`
,fh=`finish-menu`
;function ph({one:e}){return g(`span`,{class:`own complete`,children:[g(P,{small:!0,icon:x,"aria-label":q(`finish.go`),disabled:e.isPending(`conclude`),onClick:mh,children:g(`span`,{class:`word`,children:q(`finish.go`)})}),g(v,{id:fh,label:q(`finish.long`),icon:te,form:!0,children:g(hh,{one:e})})]})}
var mh=()=>document.querySelector(`#${dh}`)?.requestSubmit()
;function hh({one:e}){let{service:t,disposition:n,phase:r}=e.facts.value
,i=U(``)
,a=function(e){return(z.value?.services.find(t=>t.service===e)?.dispositions??[]).map(e=>({value:e,label:c(e)}))}(t)
,s=e.draft(`result`)
,u=e.draft(`finish`)
,d=e.isPending(`conclude`)
,f=t=>{let n=String(new FormData(t).get(`disposition`)??``).trim()
,r=p(a,n)
;if(t.closest(`[popover]`)?.togglePopover(!!n&&a.length>0&&!r),n&&a.length&&!r){let e=a.map(({label:e})=>F(e)).slice(0,8)
;i.value=q(`finish.unknown`,{name:F(n),names:e.join(`, `)});
return}let o=r?.value??n
,s=String(new FormData(t).get(`note`)??``).trim()
;e.complete({...o?{disposition:o}:{},...s?{note:s}:{}})
}
;return g(`form`,{id:dh,class:`conclude`,onSubmit:e=>{e.preventDefault(),f(e.currentTarget)
},children:[g(rt,{name:`disposition`,label:q(`finish.result`),choices:a,text:s.value,hint:n&&c(n),onText:e=>{s.value=e,i.value=``
},trouble:i.value}),g(_,{label:q(`finish.note`),name:`note`,lines:2,value:u.value,onInput:({currentTarget:e})=>u.value=e.value}),e.hasModel&&g(tf,{session:e.session,note:u,isAutomatic:r===`wrap-up`}),g(P,{type:`submit`,primary:!0,icon:x,disabled:d,children:[d?l(`talk.sending`):q(`finish.go`),` `,g(`kbd`,{children:X(`finish`)})]}),cn(t)?.inbox&&g(`div`,{class:`row`,children:[g(P,{bare:!0,small:!0,disabled:d,popovertarget:`finish-menu`,onClick:()=>e.complete({dismiss:!0}),children:q(`finish.noReply`)}),g(P,{bare:!0,small:!0,icon:o,disabled:d,popovertarget:`finish-menu`,onClick:()=>e.complete({spam:!0}),children:q(`finish.spam`)})]})]})}
function gh({desk:e,one:t}){let{phase:n,isClosed:r,audience:i,invitedAs:a,service:o,completing:s,inbox:c}=t.facts.value
;return n===`taking`?g(`p`,{class:`done`,children:q(`done.taking`,{name:F(t.name)})}):n===`wrap-up`&&i===`all`&&!a?g(`div`,{class:`done wrap-up`,children:[g(ng,{one:t}),g(`p`,{children:q(`done.file`)}),g(hh,{one:t})]}):s?g(ig,{desk:e,one:t,text:Q(s.outcome===`spam`?`done.spam`:`done.closed`),children:g(P,{disabled:e.pulling.value.has(t.session),onClick:()=>void e.pull(t.session,c?.assignee),children:Q(`undo`)})},`completing`):r?g(R,{children:[g(hf,{desk:e,one:t}),g(tg,{desk:e,one:t})]}):o?g(R,{children:[g(ng,{one:t}),g(rg,{desk:e,one:t})]}):null}
function _h({model:e}){let t=e.events.value.findLast(({type:e})=>e===`delivery_recorded`)
;return t?.type===`delivery_recorded`&&t.outcome===`retrying`}
var eg=e=>!e.written(`all`).isEmpty&&!e.isSending.value
;function tg({desk:e,one:t}){let n={session:t.session}
,{disposition:r,phase:i,mergedInto:a}=t.facts.value
,{error:o,run:s}=ft()
,l=U(null)
,u=O(()=>e.board.value?.follow_ups).value
,d=W(!1)
;d.current||=eg(t);
let f=i===`reading`||$.value===`follow_up`||d.current
,{data:p,problem:m}=pt(async()=>f?D(`GET /v1/follow-ups/{session}`,{path:n}):null,`${f}`,`${u} ${t.model.events.value.length}`)
;if(p.value&&p.value.entry.reason!==`action`)return g(mf,{desk:e,one:t,title:q(`followUp.${_h(t)?`delayed`:p.value.entry.reason}`),reach:m.value?void 0:p.value.reach,problem:m.value?.details,onClose:()=>e.choose(null)});if(a)return g(ig,{desk:e,one:t,text:Q(`done.merged`),children:!e.only&&g(P,{onClick:()=>e.choose(a),children:Q(`merge.open`)})});if(l.value)return g(mf,{desk:e,one:t,reach:l.value,isReopening:!0,onClose:()=>l.value=null});let h=async()=>l.value=await D(`GET /v1/records/{session}/reach`,{path:n})
;return g(R,{children:[g(ng,{one:t}),g(ig,{desk:e,one:t,text:r?q(`done.as`,{result:F(c(r))}):q(`done.done`),children:[!e.only&&!sc(t.model.events.value)&&g(P,{onClick:()=>void s(h),children:Q(`reopen`)}),g(ra,{text:o.value})]})]})}
function ng({one:e}){if(!eg(e))return null;let t=e.written(`all`)
,n=()=>{t.clear(),fr()
}
;return g(`div`,{class:`done row unsent`,role:`status`,children:[g(`div`,{class:`grow`,children:[g(`b`,{children:q(`done.unsent`)}),g(fs,{text:[t.text.value,...t.files.map(({name:e})=>e)].join(`
`),markdown:!0})]}),g(P,{onClick:n,children:l(`talk.throwAway`)})]})}
function rg({desk:e,one:t}){let{session:n}=t
,{parked:r,assigned:i,queue:a,phase:o}=t.facts.value
,s=pt(()=>D(`GET /v1/inbox/{session}`,{path:{session:n}}),n,`${r?.seq} ${i} ${a}`).data.value
,c=s&&[Q(`status.${s.status}`),ch(s)].filter(Boolean).join(` · `)
,l=!!r||s?.status===`parked`
,u=B.value&&!e.only&&(o===`reading`||$.value!==`mine`)
,d=l||u||s?.status===`waiting`&&mp(s)
,f=hn(`inbox`,`watch`,e.isServing)
;return g(ig,{desk:e,one:t,text:r?q(`done.parked`,{due:gi(r.due)}):c??``,children:[u&&g(R,{children:[g(P,{bare:!0,title:q(`done.whyLong`),onClick:()=>t.dialog.value=`routing`,children:q(`done.why`)}),g(`a`,{class:`button`,...f,href:`${f.href}?monitor=${n}`,children:q(`done.coach`)})]}),d&&g(P,{primary:o===`reading`,disabled:e.pulling.value.has(n),onClick:()=>void e.pull(n,i),children:l?q(`workbin.resume`):Q(i?`takeOver`:`take`)})]})}
function ig({desk:e,one:t,text:n,children:r}){let i=W(null)
,a=t.facts.value.phase===`done`
;return G(()=>{a&&document.activeElement===document.body&&i.current?.querySelector(`button`)?.focus()
},[]),g(`div`,{ref:i,class:`done row`,children:[g(`span`,{class:`grow`,children:n}),a&&g(ag,{desk:e,one:t,primary:!0}),a&&g(P,{onClick:()=>e.close(t.session),children:q(`done.close`)}),r]})}
function ag({desk:e,one:t,primary:n=!1}){let r=e.conversations.value.get(e.order.value.waiting[0]??``)
,i=e.lists.listed.value.filter(({session:e,status:n})=>e!==t.session&&n===`open`)
,a=i.find(({session:t})=>t===e.lists.near(1))??i[0]
,o=r??(a&&{session:a.session,name:A(a.nick,a.session)})
;return!o||e.only?null:g(P,{primary:n,small:!n,class:`next`,onClick:()=>e.choose(o.session),children:g(`span`,{class:`cut`,children:q(`done.next`,{name:F(o.name)})})})}
var og=(e,t)=>{switch(e.type){case`queued`:case`offered`:case`away`:case`back`:case`stopped`:return null;case`identified`:return t.events.peek().find(({type:e})=>e===`identified`)?.seq===e.seq?null:ac(e,t);case`joined`:return e.party.role===`customer`?null:ac(e,t);case`concluded`:return e.agent===er.value?.agent?null:ac(e,t);case`disposition`:return ac({...e,code:c(e.code)},t);default:return ac(e,t)}}
,sg=36e5
,cg=8
,lg=720*sg
;function ug(e){let t=new Date(e+2*sg-1).setMinutes(0,0,0)
,n=t=>{let n=new Date(e)
;return n.setDate(n.getDate()+t),n.setHours(cg,0,0,0)}
,r=(8-new Date(e).getDay())%7
;return[t,n(1),n(r>1?r:r+7)]}
var dg=e=>new Date(e-new Date(e).getTimezoneOffset()*6e4).toISOString().slice(0,16)
;function fg({one:e}){return g(v,{label:q(`park.go`),icon:tt,worded:!0,children:[g(`p`,{class:`small-text soft`,children:q(`park.hint`)}),ug(ti.value).map((t,n)=>g(P,{bare:!0,disabled:e.isPending(`park`),"aria-label":q(`park.until`,{due:gi(t,ti.value)}),onClick:()=>e.park({due:new Date(t).toISOString()}),children:gi(t,ti.value)},n)),g(P,{bare:!0,icon:fe,onClick:()=>e.dialog.value=`park`,children:q(`park.options`)})]})}
var pg=e=>z.value?.agents.filter(({units:t,disabled:n})=>t.includes(e)&&!n)??[]
;function mg({agent:e,nick:t},n){let r=n.some(n=>n.agent!==e&&[n.agent,n.nick].map(k).includes(k(t)))
;return t&&!r?t:e}
var hg=e=>e.split(/(?:^|[\s(,;])@(?=\S)/).slice(1)
;function gg(e,t){let n=hg(e).map(k).flatMap(e=>{let n=t=>t!==``&&e.startsWith(k(t))&&!/^[-_.@]?[\p{L}\p{N}]/u.test(e.slice(k(t).length))
;return t.filter(({agent:e,nick:t})=>n(e)||n(t)).flatMap(e=>[e.agent,mg(e,t)].filter(n).map(({length:t})=>({agent:e.agent,length:t}))).sort((e,t)=>t.length-e.length)[0]?.agent??[]})
;return[...new Set(n)]}
var _g={mentions:20,words:5}
,e_=(e,t)=>hg(e).slice(0,_g.mentions).flatMap(e=>{let n=e.match(/[\p{L}\p{M}\p{N}]+/gu)?.slice(0,_g.words)??[]
,r=n.map((e,t)=>n.slice(0,t+1).join(` `))
;return r.filter((e,n)=>r.slice(0,n).every(t))})
,t_=e=>/(?:^|[\s(,;])@(\S*|\S+(?: [^\s@]*){1,4})$/.exec(e)?.[1]
,n_=`agent `
,r_=`queue `
,i_=`step `
,a_=e=>(cn(e)?.steps??[]).map(({step:e,title:t})=>({value:i_+e,label:t,group:q(`transfer.step`)}))
,o_=`transfer`
;function s_({one:e}){let t=U(``)
,n=U(``)
,r=e.draft(`transfer`)
,i=U(!0)
,a=U(!1)
,o=di(t.value,a.value)
,s=em(z.value,er.value?.agent)
,c=e=>s.filter(({value:t})=>t.startsWith(e))
,l=[...c(r_),...a_(e.facts.value.service),...c(n_)]
,u=l.some(({value:e})=>e.startsWith(i_))
,d=a=>{let o=new FormData(a)
,s=String(o.get(`target`)??``).trim()
,c=p(l,s)??l.find(({value:e})=>e.slice(6).toLowerCase()===s.toLowerCase())
;if(!c){let e=l.map(({label:e})=>F(e)).slice(0,8)
;n.value=q(`transfer.unknown`,{name:F(s),names:e.join(`, `)});
return}let u=function(e,t){return e.startsWith(i_)?{step:e.slice(5),return:t}:e.startsWith(n_)?{agent:e.slice(6)}:{queue:e.slice(6)}}(c.value,i.value)
;e.forget(`transfer`),r.value.trim()&&e.model.thread.post({op:`note`,text:r.value.trim()}),e.model.thread.post({op:`transfer`,...u}),r.value=``,t.value=``,n.value=``,a.closest(`[popover]`)?.hidePopover()
}
;return g(v,{id:o_,label:q(`transfer.go`),icon:ta,worded:!0,form:!0,onToggle:e=>{a.value=e,e||([t.value,n.value]=[``,``])
},children:g(`form`,{class:`transfer`,onSubmit:e=>{e.preventDefault(),d(e.currentTarget)
},children:[g(rt,{name:`target`,label:q(u?`transfer.toOrStep`:`transfer.to`),empty:o,choices:l,text:t.value,onText:e=>{t.value=e,n.value=``
},trouble:n.value}),g(`p`,{class:`availability`,role:`status`,children:p(s,t.value)?.warning}),p(l,t.value)?.value.startsWith(i_)&&g(`label`,{class:`row`,children:[g(`input`,{type:`checkbox`,checked:i.value,onChange:({currentTarget:e})=>i.value=e.checked}),q(`transfer.return`)]}),g(_,{label:q(`transfer.note`),name:`word`,lines:2,value:r.value,onInput:({currentTarget:e})=>r.value=e.value}),e.hasModel&&a.value&&g(tf,{session:e.session,note:r,isAutomatic:!0,isTemporary:!0}),g(P,{type:`submit`,primary:!0,children:q(`transfer.go`)})]})})}
var c_=30
;function l_({inbox:e,unit:t,service:n},r){let i=e?.assignee
,a=(e,t,n,r)=>({value:e,label:t,status:n,request:r})
,o=pg(t).filter(({agent:e})=>e!==r&&e!==i)
,s=z.value?.queues.filter(e=>e.unit===t)??[]
;return[...i===r?[]:[a(r,q(`assign.me`),``,{op:`pull`,...i&&{from:i}})],...o.map(e=>a(e.agent,ea(e),gt(e)||(e.state===`signed_out`?q(`invite.signedOut`):``),{op:`transfer`,agent:e.agent})),...s.map(({queue:e})=>a(e,pa(e),q(`assign.queue`),{op:`transfer`,queue:e})),...(cn(n)?.steps??[]).map(({step:e,title:t})=>a(e,t,q(`transfer.step`),{op:`transfer`,step:e}))]}
function u_({one:e,me:t}){let n=U(``)
,r=U(!1)
,i=di(n.value,r.value,e.facts.value.unit)
,a=e.facts.value.inbox?.assignee
,o=l_(e.facts.value,t)
,s=h(o,n.value).slice(0,c_)
;return g(v,{id:o_,class:`assign`,label:q(`assign.title`),text:a?Z(a):q(`assign.go`),icon:an,worded:!0,onToggle:e=>{r.value=e,e||(n.value=``)
},children:[g(`input`,{class:`field`,"aria-label":q(`assign.find`),placeholder:q(`assign.find`),value:n.value,onInput:({currentTarget:e})=>n.value=e.value,onKeyDown:t=>{let[n]=h(o,t.currentTarget.value)
;t.key===`Enter`&&!t.isComposing&&n&&(t.preventDefault(),ne(o_),e.request(n.request))
}}),s.map(({label:t,status:n,request:r})=>g(P,{bare:!0,onClick:()=>e.request(r),children:[g(`bdi`,{class:`cut`,children:t}),` `,g(`span`,{class:`soft small-text`,children:n})]},JSON.stringify(r))),s.length===0&&g(`p`,{class:`soft`,children:i})]})}
function d_({one:e,isServing:t}){return g(v,{label:q(`more.title`),icon:rn,children:[t&&g(P,{bare:!0,onClick:()=>e.close(),children:q(`more.close`)}),g(P,{bare:!0,onClick:()=>e.leave(),children:q(t?`more.leave`:`more.leaveCoaching`)})]})}
function f_({desk:e}){let t=e.order.value.waiting.length
;return e.only?null:g(P,{bare:!0,small:!0,class:`back`,"aria-label":q(`sheet.back`,{count:t}),onClick:()=>e.choose(null,!1),children:[g(un,{class:`back-arrow`}),t||``]})}
function p_({desk:e,one:t,onPerson:n}){let{phase:r,invitedAs:i,inbox:a,isClosed:s,data:c}=t.facts.value
,l=fl(t.facts.value)
,{value:u}=t.model.events
,d=ei(()=>c[`customer.subject`]||po(u).text,[u])
,f=is(t.model).value.isEmail&&!!c[`customer.subject`]
,p=u[0]?.type===`created`&&!!u[0].forwarded_from
,h={name:``,identifiers:[],channel:oo(u),forward:{model:t.model,subject:c[`customer.subject`]??``,through:t.through}}
,_=W(null)
;return G(()=>{lp()&&!e.only&&!document.activeElement?.offsetParent&&_.current?.focus()
},[t]),g(`header`,{children:[g(f_,{desk:e}),g(`div`,{class:`grow`,children:[g(`h2`,{class:`cut`,dir:`auto`,tabIndex:-1,ref:_,children:t.name}),!f&&g(`p`,{class:`topic cut`,dir:`auto`,title:d,children:d})]}),f&&g(`p`,{class:`topic subject`,dir:`auto`,title:d,children:d}),g(`div`,{class:`actions`,children:[l&&!a&&g(P,{bare:!0,small:!0,icon:m,iconLabel:q(`invite.go`),title:q(`invite.long`),onClick:()=>t.dialog.value=`invite`}),l&&no(z.value?.channels,h).length>0&&g(P,{bare:!0,small:!0,icon:tn,iconLabel:J(`email.forward`),onClick:()=>e.newMessage.value=h}),l&&a&&!p&&gr(h.channel)?.kind===`email`&&g(P,{bare:!0,small:!0,icon:nn,iconLabel:Q(`merge`),title:Q(`merge.title`),onClick:()=>t.dialog.value=`merge`}),l&&a&&g(u_,{one:t,me:e.agent}),!a&&(l||r===`reading`&&!s&&B.value)&&g(s_,{one:t}),t.canPark&&g(fg,{one:t}),l&&a&&g(P,{bare:!0,small:!0,icon:o,"aria-label":q(`finish.spam`),onClick:()=>t.complete({spam:!0}),children:Q(`spam`)}),l&&g(ph,{one:t}),r===`open`&&i&&g(P,{small:!0,onClick:()=>t.leave(),children:q(`colleague.leave.${i}`)}),r===`open`&&!i&&!a&&g(d_,{one:t,isServing:l})]}),g(P,{small:!0,class:`fold`,icon:lt,iconLabel:q(`person.title`),onClick:n})]})}
function m_({one:e,past:t}){return g(R,{children:[g(`p`,{class:`notice quiet`,children:[g(`span`,{class:`grow`,children:q(`past.title`,{service:T(t.service),day:a(t.started)})}),g(P,{small:!0,onClick:()=>e.past.value=null,children:q(`past.back`)})]}),g(h_,{session:t.session,through:e.through},t.session)]})}
function h_({session:e,through:t}){let n=U(null)
,r=U(``)
;return G(()=>(ic(e,t).then(e=>n.value=e,e=>r.value=e instanceof na?V(e.details):String(e)),()=>n.peek()?.dispose()),[e]),n.value?g(lo,{model:n.value,describe:og,through:t}):g(`p`,{class:`roll waits`,role:`status`,children:r.value||q(`past.loads`)})}
var g_=5
,__=8e3
;function e1({one:{model:e},me:t}){let n=e instanceof se?Object.entries(e.composing.value):[]
,r=new Set([...n.filter(([,e])=>ti.value-e<__).map(([e])=>e),...[...e.typists.value.keys()].flatMap(t=>e.party(t)?.agent??[])])
;r.delete(t);
let i=[...r].map(e=>F(Z(e))).join(`, `)
;return g(`div`,{"aria-live":`polite`,children:i&&g(`p`,{class:`notice replying`,children:q(`sheet.replying`,{names:i,count:r.size})})})}
var t1=e=>JSON.parse(e)
;function n1({name:e}){return g(`p`,{class:`row grow`,children:[g(oe,{}),g(`span`,{class:`cut`,dir:`auto`,children:e})]})}
function r1({file:e}){return e.value?g(`div`,{class:`row attached`,children:[g(n1,{name:t1(e.value)[1]}),g(P,{bare:!0,small:!0,iconLabel:q(`responses.noFile`),icon:K,onClick:()=>e.value=``})]}):null}
var i1=36e5
,a1=({kind:e})=>e===`snooze`||e===`complete`
,o1=(e,t)=>mc(t,e.facts.value.unit)||t.kind===`snooze`&&!e.canPark
,s1=e=>e?{due:new Date(mr.now()+Number(e)*i1-6e4).toISOString()}:{}
;function c1(e){let t={}
;for(let{kind:n,value:r}
of e)n===`add`||n===`remove`?t[`${n}_tags`]=[...t[`${n}_tags`]??[],r]:t[n]=n===`queue`||n===`agent`?r:s1(r);
return t}
function l1(e,{kind:t,value:n},r=e.lastShown,i=!1){t===`add`||t===`remove`?e.request({op:`tags`,[t]:[n]}):t===`queue`||t===`agent`?e.request({op:`transfer`,[t]:n}):e.isPending(t===`snooze`?`park`:`conclude`)||(t===`snooze`?e.park({after:r,...s1(n)}):e.complete({after:r,with_reply:i}))
}
var u1=e=>JSON.parse(e.draft(`uploads`).value||`[]`)
,d1=(e,t)=>e.draft(`uploads`).value=t.length?JSON.stringify(t):``
;async function f1({size:e,name:t,...n}){let r=n.response?new File([],t):await dr({id:n.id,name:t,size:e})
,i=!r&&{error:{code:`file_gone`,status:410}}
;return{...n,kept:n.id,file:r??new File([],t),sent:0,...i}}
async function p1(e,t){let{files:n}=e.model
;if(!n||!t.length)return;n.enqueue(await Promise.all(t.map(f1)));
let r=t.map(({id:e})=>e)
,i=n.uploads.subscribe(t=>{let n=r.filter(e=>!t.some(({kept:t})=>t===e))
;n.length&&(r=r.filter(e=>!n.includes(e)),d1(e,u1(e).filter(({id:e})=>!n.includes(e))),fr(),r.length||i())
})
}
var m1={choices:5,letters:24}
;function h1(e,t){if(e)return JSON.parse(e);let n=t.split(`
`).map(e=>e.trim()).filter(Boolean)
;if(n.length)return{type:n.length<=m1.choices&&n.every(e=>e.length<=m1.letters)?`quick_replies`:`list`,items:n.map((e,t)=>({id:String(t+1),title:e}))}}
var g1=/!\[([^\]\n]*)\]\(file:(\d+)\)/g
,_1=1/3
,e0=e=>e.replace(/[^\p{L}\p{N}]/gu,``)
;function t0({text:e,isDeleted:t},n){let[r,i]=[e0(e),e0(n)]
;return(r.match(/.{1,5}/gu)?.filter(e=>i.includes(e))??[]).join(``).length>=r.length*(t?1:_1)}
var n0=(e=[],t=[])=>[...new Map([...e,...t].map(e=>[e.toLowerCase(),e])).values()]
,r0=(e,t)=>e.replace(g1,(e,n,r)=>t(Number(r))?`![${n}](file:${t(Number(r))})`:``)
,i0=class{constructor(e,t,n=`all`){let r=n=>pr(e,`${t}.${n}`)
;this.scope=t,this.text=r(n),this.listed=r(`files.${n}`),this.file=r(`file`),this.content=r(`content`),this.chosen=r(`email`),this.attempt=r(`attempt`),this.choices=r(`choices`),this.quote=r(`quote`),this.armed=r(`steps`);
let i=[this.file,this.chosen,this.content,this.choices,this.quote,this.armed]
;this.all=[this.text,this.listed,...n===`all`?i:[]]
}
get files(){return cr(this.listed.value)}
get options(){return JSON.parse(this.chosen.value||`{}`)}
get parts(){return this.all.map(({value:e})=>e)}
get isEmpty(){return!this.text.value.trim()&&!this.file.value&&this.files.length===this.deleted.length}
cc(e){return this.options.cc??this.options.firstCc??mo(e[`staff.email_cc`]).filter(fo)}
copies(e){let{bcc:t,typedCc:n,typedBcc:r}=this.options
;return{cc:n0(this.cc(e),mo(n)),bcc:n0(t,mo(r))}}
get message(){let[e,t]=[h1(this.content.value,this.choices.value),Number(this.quote.value)]
;return{text:function(e,t){return!t||![`quick_replies`,`list`].includes(t.type)||ms(e,t)!==e?e:`${e}
${uc(t.items.map(({title:e=``})=>e))}`}(this.text.value.trimEnd(),e),...e&&{content:e},...t>0&&{reply_to:t}}}
get macro(){return JSON.parse(this.armed.value||`{"steps":[],"text":""}`)}
get steps(){let{macro:e}=this
;return e.steps.length&&t0(e,this.text.value)?e.steps:[]}
setMacro(e){this.armed.value=e.steps.length?JSON.stringify(e):``
}
followText(){this.setMacro({...this.macro,isDeleted:!this.steps.length})
}
keyOf(e=null){let[t=``,n]=this.attempt.value.split(`
`)
;return n===this.submitted(e)?t:``}
submitted(e){return JSON.stringify([this.parts.slice(0,4),e])}
header(e=null){let t=this.keyOf(e)||N()
;return this.attempt.value=`${t}
${this.submitted(e)}`,{"Idempotency-Key":t}}
change(e){this.chosen.value=JSON.stringify({...this.options,...e}).replace(/^{}$/,``)
}
addFiles(e,t){let n=e.map(e=>({...lr(e),...t?.(e)&&{isInline:!0}}))
;return this.listed.value=ur([...this.files,...n]),n}
get deleted(){let e=[...this.text.value.matchAll(g1)].map(([,,e])=>Number(e)-1)
;return this.files.flatMap(({isInline:t},n)=>t&&!e.includes(n)?n:[])}
dropDeleted(){for(let e
 of this.deleted.reverse())this.removeFile(e)
}
removeFile(e){ci(()=>{this.listed.value=ur(this.files.filter((t,n)=>n!==e)),this.text.value=r0(this.text.value,t=>t===e+1?0:t>e?t-1:t)
}),fr()
}
takeFiles(){let{files:e}=this
;return this.listed.value=``,e}
clear(){ci(()=>{for(let e
 of this.all)e.value=``;
this.all.includes(this.chosen)&&(this.attempt.value=``)
})
}
append(e){ci(()=>{this.text.value=[this.text.value,e.text.value].filter(Boolean).join(`
`),this.listed.value=ur([...this.files,...e.files]),e.clear()
})
}
restore([e=``,t=``,n=``,r=``,...i]){let[a,o]=[cr(t),this.options]
,s=JSON.parse(r||`{}`)
,c=e=>({[e]:[s[e],o[e]].filter(Boolean).join(`, `)||void 0})
;ci(()=>{this.text.value=[e,r0(this.text.value,e=>e+a.length)].filter(Boolean).join(`
`),this.listed.value=ur([...a,...this.files]),this.file.value||=n,this.change({...s,...o.cc&&r&&{cc:n0(s.cc??s.firstCc,o.cc)},...o.bcc&&{bcc:n0(s.bcc,o.bcc)},...c(`typedCc`),...c(`typedBcc`)});
for(let[e,t]
of this.all.slice(4).entries())t.value=i[e]||t.value
})
}
}
;function a0(e,t){let n=e.written(`all`)
,{parts:r,macro:i}=n
;return n.clear(),e.trouble.value=``,e.draft(`began`).value=``,{after:t,parts:r,undo:i.undo}}
function o0(e,t,n){let r=a0(e,t-1)
;n?s0(e,r):fr()
}
function s0(e,t){let n=e.draft(`sent`)
;n.value=JSON.stringify([...JSON.parse(n.value||`[]`),t]),l0(e)
}
function c0(e,{scope:t,parts:n,undo:r=[]}){(t?new i0(e.store,t):e.written(`all`)).restore(n);
for(let t
 of r)l1(e,t);
e.to.value===`staff`&&(e.trouble.value=J(`email.undone`));
let i=t&&e.desk.open?.(t.split(`.`)[1]??``,`visit`)
;i&&(i.trouble.value=J(`email.forwardUndone`),e.desk.chosen?.peek()===e.session&&e.desk.choose?.(i.session))
}
function l0(e){let{model:t}=e
,n=e.draft(`attempt`).value&&!e.isSending.value&&e.written(`all`).keyOf()
,r=n&&t.events.value.find(({id:e})=>e===n)
;r&&o0(e,r.seq,`envelope`in r);
let i=e.draft(`sent`)
;if(!i.value)return;let{deliveries:a}=is(t).value
,o=t.events.value.filter(({seq:n,by:r,by_staff:i})=>a.has(n)&&(i===e.agent||t.isMine(r)))
,s=[]
,c=JSON.parse(i.value).filter(n=>{let[r,...i]=o.filter(({seq:e})=>e>n.after)
,{status:c=`sending`,reason:l}=a.get(r?.seq??0)??{}
;if(c!==`skipped`||l!==`cancelled`)return[`sending`,`retrying`].includes(c)&&!e.facts.value.isClosed;s.push(n);
let[,u=``,d]=n.parts
,f=r&&`envelope`in r?[]:i.slice(0,cr(u).length+ +!!d)
;for(let{seq:e}
of f)a.get(e)?.status===`sending`&&t.thread.post({op:`retract`,seq:e});
return!1})
,l=i.value
;i.value=c.length?JSON.stringify(c):``;
for(let t
 of s)c0(e,t);
i.value!==l&&fr()
}
var u0=2
,d0=12e4
,f0=[409,413,415,422]
,p0=1e3
,m0=Y({})
;async function h0(e){let t=await D(`GET /v1/channels/{name}/email`,{path:{name:e}})
;return m0.value={...m0.value,[e]:t},t}
var g0=async e=>!!e&&!!(e in m0.value?m0.value[e]:await h0(e))?.whole
,_0=(e,t)=>e.facts.peek().inbox?{unless_answered:!0,after:t}:void 0
;function ev(e,t={}){e.dropDeleted();
let[n,{quote:r,signature:i}]=[e.text.value.trim(),e.options]
;if(n.split(/[*_`[]/).length>p0&&/\*|\\|\]\(/.test(n))throw J(`email.tooMuch`);return{text:n,quote:r??!0,signature:i??!0,...e.copies(t)}}
async function tv(e,t,n,r,i=`email`){let a=n.file.value?t1(n.file.value)[0]:void 0
,o=new FormData
;o.append(i,JSON.stringify({response:a,...r}));
for(let e
 of n.files){let t=await dr(e)
;if(!t)throw q(`write.lostFile`,{file:F(e.name)});o.append(`file`,t,e.name||`file`)
}let s={path:{session:t},header:n.header(),file:o,timeoutMs:d0,onProgress(){}}
,c=0
;return da(()=>hr(e,{...s,token:er.peek()?.token}),e=>{if(e.code===`no_file_store`||e.status===429)throw e;if(c++>=u0)throw J(`unconfirmed`)})}
function nv(e,{files:t}){let n=t[Number(e.field?.match(/^file\.(\d+)$/)?.[1])-1]
;return n?`${F(n.name)}: ${V({...e,field:`text`})}`:e.status===422&&/^b?cc$/.test(e.field??``)?J(`email.badCc`):V(e)}
async function rv(e,{after:t,channel:n},r){let[i,a]=[e.written(`all`),n?.kind===`email`]
;try{if(a&&!await g0(e.facts.value.channel))return null;let n={...a?ev(i,e.facts.value.data):i.message,after:t,..._0(e,t),...c1(r)}
,{seq:o}=await tv(`POST /v1/sessions/{session}/messages`,e.session,i,n,a?`email`:`message`)
;return o0(e,o,a&&!i.isEmpty),!0}catch(t){let{code:n,status:r=0}=t instanceof na?t:{}
;return n===`level_too_low`?null:(e.trouble.value=dt(t,e=>nv(e,i)),r===409&&(e.draft(`began`).value=``),f0.includes(r)&&n!==`message_id_reused`&&(e.draft(`attempt`).value=``),!1)}}
function iv({shown:e,lines:t,isOpen:n}){let r=h1(e.value,t.value)
;return!r&&!n.value?null:g(`div`,{class:`beside`,children:[e.value&&r?g(os,{content:r}):g(`textarea`,{name:`choices`,class:`field`,dir:`auto`,rows:3,"aria-label":q(`choices.lines`),placeholder:q(`choices.lines`),value:t.value,ref:e=>{e&&!t.peek()&&e.focus()
},onInput:({currentTarget:e})=>{t.value=e.value
}}),g(P,{bare:!0,small:!0,iconLabel:q(`choices.drop`),icon:K,onClick:()=>{e.value=``,t.value=``,n.value=!1
}})]})}
function av({one:e}){let t=e.written(`all`)
,{macro:n,steps:r}=t
;if(ii(()=>t.followText(),[t.text.value]),G(()=>void(n.steps.length&&le()),[JSON.stringify(n.steps)]),r.length===0)return null;let i=i=>{t.setMacro({...n,steps:r.filter(e=>e!==i)}),e.trouble.value=``
}
;return g(`div`,{class:`tags macro`,role:`status`,children:[g(`span`,{class:`small-text soft`,children:dc(`macro.also`)}),r.map(t=>{let n=fc(t)
;return g(`span`,{class:`chip ${o1(e,t)?`impossible`:``}`,children:[g(`span`,{class:`cut`,children:o1(e,t)?dc(`macro.impossible`,{step:n}):n}),g(`button`,{type:`button`,"aria-label":dc(`macro.drop`,{step:n}),disabled:e.isSending.value,onClick:()=>i(t),children:g(K,{size:`small`})})]},n)})]})}
var ov=e=>e.match(/(?:^|\n)\/([^\n/]*)$/)?.[1]??null
,sv=(e,t)=>e.replace(/\/[^\n/]*$/,()=>t)
,cv=class{constructor(e,t=``){this.found=Y(null),this.at=Y(0),this.typed=null,this.answer=Promise.resolve(),this.session=e,this.channel=t
}
look(e){e!==this.typed&&(this.typed=e,this.at.value=0,e===null?this.found.value=null:this.answer=this.ask(e))
}
async take(){return await this.answer,this.found.value?.[this.at.value]}
async ask(e){let{responses:t}=await D(`GET /v1/responses`,{query:{session:this.session,channel:this.channel,q:e}}).catch(()=>({responses:[]}))
;e===this.typed&&(this.found.value=t)
}
}
,lv=`responses`
;function uv(e,t,{isOn:n,takesSteps:r,channel:i=``}){let{text:a,content:o,file:s}=t
,c=ei(()=>new cv(e,i),[e,i])
,l=n?ov(a.value):null
;G(()=>c.look(l),[c,l]);
let u=ei(()=>{let e=!1
,n=!1
,i=async()=>{e=!0,c.look(ov(a.peek()));
let i=await c.take()
;i&&ci(()=>{a.value=sv(a.peek(),i.text),o.value=i.content?JSON.stringify(i.content):``,i.file&&(s.value=JSON.stringify([i.name,i.file])),r&&i.effects&&t.setMacro({steps:pc(i.effects),text:i.text})
}),i&&n&&setTimeout(()=>document.getElementById(`write`)?.closest(`form`)?.requestSubmit()),e=!1,n=!1
}
;return(t,r)=>{r&&e?n=!0:i()
}},[c,a,o,s,n])
,d=c.found.value?.length??0
,f=pe({id:lv,count:d,at:c.at,picks:ds,onPick:u,followsPointer:!0})
;return{finder:c,list:f,onKey:e=>n&&ov(a.peek())!==null&&c.found.peek()?.length!==0&&f.onKey(e)}}
var dv=({effects:e})=>pc(e).map(fc).join(` · `)
;function fv({found:e,list:t,customer:n,channel:r,hasSteps:i}){let a=e[t.active]
;return g(`div`,{class:`responses`,children:[g(`div`,{id:lv,role:`listbox`,"aria-label":q(`responses.title`),class:`found`,children:[e.map((e,n)=>g(`div`,{class:`response`,...t.option(n),children:[g(`b`,{class:`cut`,dir:`auto`,children:e.shortcut??e.name}),g(`span`,{class:`cut soft`,dir:`auto`,children:e.text||i&&dv(e)})]},e.name)),!e.length&&g(`p`,{class:`soft`,children:q(`responses.none`)})]}),a&&g(pv,{one:i?a:{...a,effects:void 0},customer:n,channel:r})]})}
function pv({one:e,customer:t,channel:n}){let{text:r,content:i,file:a,effects:o}=e
,s=n?.capabilities&&to(r,i,n.capabilities)
;return g(`div`,{class:`preview`,children:[r&&g(`p`,{class:`small-text soft`,children:q(`responses.seen`,{name:t})}),r&&!s&&g(`div`,{class:`message mine last`,children:g(`div`,{class:`what`,children:[g(fs,{text:i?ms(r,i):r,markdown:!n||n.kind===`email`}),i&&g(os,{content:i}),a&&g(n1,{name:a})]})}),n&&g(eo,{channel:n,text:r,content:i,hasFile:!!a}),o&&g(`p`,{class:`small-text`,children:`${dc(`macro.also`)} ${dv(e)}`}),g(`p`,{class:`small-text soft how`,children:[g(`kbd`,{children:`↑`}),` `,g(`kbd`,{children:`↓`}),` `,q(`commands.choose`),` `,g(`kbd`,{children:`Enter`}),` `,q(`responses.take`)]})]})}
function mv({one:e,to:t,label:n,isOnly:r}){return g(`label`,{children:[g(`input`,{type:`radio`,name:`audience`,value:t,checked:r||e.to.value===t,onChange:()=>e.to.value=t}),t===`staff`&&g(ui,{size:`small`}),g(`span`,{class:`cut`,children:n})]})}
function hv(e,t,n=[]){let r=n.find(t=>o1(e,t))
,[i]=t.files.flatMap((n,r)=>{let i=!t.deleted.includes(r)&&e.model.files?.check(n).error
;return i?`${F(n.name)}: ${V(i)}`:[]})
;return e.trouble.value=r?dc(`macro.blocked`,{step:fc(r)}):i??``,e.trouble.value!==``}
async function gv(e,t){if(e.isSending.peek())return;let n=e.written(`all`)
,{steps:r,macro:i}=n
;n.text.value.trimEnd()!==t.text&&(n.text.value=t.text),n.setMacro({steps:r,text:t.text,undo:n.keyOf()?i.undo:function(e,t){let{tags:n,queue:r,inbox:i}=e.facts.value
,a={kind:`agent`,value:i?.assignee??e.agent}
;return t.flatMap(({kind:e,value:t})=>e===(n.includes(t)?`remove`:`add`)?[{kind:e===`add`?`remove`:`add`,value:t}]:e===`queue`&&i?[{kind:e,value:r},a]:e===`agent`&&i?[a]:[])}(e,r)});
let a=t.next?[...r.filter(e=>!a1(e)),{kind:t.next,value:``}]:r
;if(hv(e,n,r.length?a:[]))return;let o=!n.isEmpty
,s=o&&t.channel?.kind===`email`
,c=[t.text.trim()||n.content.value||n.choices.value,n.file.value,...n.files]
;if(!((s||c.filter(Boolean).length+(r.length&&a.length)>1)&&await _v(e,t,a)!==null)&&((s&&a.length?await _v(e,t,[]):null)??await ey(e,t,o))){for(let n
 of a)if(l1(e,n,t.after,o),!await ny(e,e.model.thread.outbox.at(-1)?.frame.id??``))return}}
async function _v(e,t,n){let r=e.written(`all`)
;e.isSending.value=!0;
try{if(r.steps.length&&await le().then(()=>hv(e,r,n)))return!1;let i=await rv(e,t,n)
;if(i!==null||!t.channel?.cc)return i;let a={[ao]:r.copies(e.facts.value.data).cc.join(`, `)}
;return await ny(e,e.model.thread.post({op:`data`,set:a}))&&null}finally{e.isSending.value=!1
}}
async function ey(e,{channel:t,after:n},r){let[i,a]=[e.written(`all`),_0(e,n)]
,{macro:o,parts:s}=i
,{text:c,...l}=i.message
,u=t?.kind===`email`&&t.cc&&{cc:i.copies(e.facts.value.data).cc}
,d=c.trimStart()&&e.model.send(c,{audience:`all`,...l,...a,...u})
,[f,p]=ci(()=>[ty(e,i,`all`,a),{...a0(e,e.lastShown),parts:s}])
,m=(await Promise.all([f,ny(e,d)])).every(Boolean)
;return m&&r&&t?.kind===`email`&&s0(e,p),!m&&o.steps.length&&i.setMacro({...o,isDeleted:!0}),m}
async function ty(e,t,n=`all`,r){let[i,a]=n===`all`&&t.file.value?t1(t.file.value):[]
;return i&&(t.file.value=``),await function(e,t){return d1(e,[...u1(e),...t]),p1(e,t)}(e,[...i&&a?[{id:N(),name:a,size:0,response:i}]:[],...t.takeFiles()].map(e=>({...e,audience:n,guard:r}))),ny(e,``)}
function ny({model:e},t){let n=()=>e.thread.outbox.find(({frame:e})=>e.id===t)
,r=n()
;return new Promise(t=>{let i=j(()=>{e.outbox.value;
let[a,o]=[n(),e.files?.uploads.value??[]]
,s=!a&&!!r&&!r.tried||a?.state===`refused`||o.some(({error:e})=>e)
;!s&&(a||o.length>0)||(queueMicrotask(()=>i()),t(!s))
})
})}
function ry({desk:e,one:t,name:n,channel:r}){let{audience:i,inbox:a,unit:o,service:s,phase:c}=t.facts.value
,u=c!==`open`
,d=u||i!==`all`
,{to:f,isPromoted:p}=(function(e,t){let n=U(!1)
,r=t?`staff`:e.to.value
;return ii(()=>{t&&(e.to.value=`staff`),(t||r===`all`)&&(n.value=t)
},[t,e.to.value]),{to:r,isPromoted:n.value&&!t&&r===`staff`}})(t,d)
,m=f===`staff`
,_=r?.kind===`email`&&!m
,v=!m&&t.isSending.value
,y=v&&!_
,b=F(n)
,x=U(!1)
,S=t.written(f)
,C=y?t.written(`ahead`):S
,{text:H,content:T,choices:ee,file:te,quote:ne,files:E}=S
,{finder:re,list:ie,onKey:D}=uv(t.session,S,{isOn:!m,takesSteps:!0})
,ae=!m&&S.steps.length>0
,se=re.found.value
,ce=rs(r)
,O=m?null:ce
,le=r?.templates.length&&!m?()=>t.dialog.value=`template`:void 0
,ue=m?void 0:h1(T.value,ee.value)
,de=t.canPark&&!m&&!O
,z=!!a&&de
,fe=m&&(a||cn(s)?.inbox)
;sa(e=>fe?[``,...e_(H.value,e)]:[],o);
let me=fe?pg(o).filter(({agent:t})=>t!==e.agent):[]
,he=function(e,t){let n=U(``)
,r=t.length>0?document.querySelector(`#write`):null
,i=r?.value===e.value?r.selectionStart:e.value.length
,a=n.value===e.value?void 0:t_(e.value.slice(0,i))
,o=a===void 0?[]:h(function(e,t){if(!e.includes(` `))return t;let n=k(e)
;return e.endsWith(` `)&&t.some(({agent:e,nick:t})=>e===n||k(t)===n)?[]:t.filter(({nick:t})=>` ${k(t)}`.includes(` ${n}${e.endsWith(` `)?` `:``}`))}(a,t).map(e=>({...e,value:e.agent,label:e.nick||e.agent})),a).slice(0,g_)
,s=n=>{r&&n&&(r.setRangeText(`${mg(n,t)} `,i-(a?.length??0),i,`end`),e.value=r.value,c.moveTo(0))
}
,c=pe({id:`mentions`,count:o.length,picks:({key:e})=>e===`Enter`||e===`Tab`,onPick:e=>s(o[e]),onDismiss:()=>n.value=e.value})
;return{onKey:e=>o.length>0&&!e.isComposing&&!e.altKey&&c.onKey(e),suggestions:o.length>0&&g(`div`,{id:`mentions`,class:`menu choices`,role:`listbox`,"aria-label":q(`mention.title`),children:o.map((e,t)=>g(`div`,{...c.option(t),children:[g(`bdi`,{children:e.label}),` `,g(`span`,{class:`soft small-text`,children:e.agent})]},e.agent))}),list:c.activeId?{id:`mentions`,row:c.activeId}:void 0}}(H,me)
,ge=gg(H.value,me).map(Z).join(`, `)
,j=W(null)
,_e=e=>{j.current=e,document.getElementById(`write`)?.closest(`form`)?.requestSubmit(),j.current=null
}
,et=function(e,t){let[n,r]=[e.draft(`began`),e.written(`all`)]
,{isEmpty:i}=r
;return ii(()=>{n.value=i?``:n.value||String(e.lastShown),t&&r.isEmpty===!!r.options.firstCc&&r.change({firstCc:r.isEmpty?void 0:r.cc(e.facts.value.data)})
}),()=>Math.min(Number(n.value)||1/0,e.lastShown)}(t,r?.kind===`email`)
,tt=ei(et,[t.dialog.value])
,M=W(!1)
,nt=()=>M.current?document.activeElement===document.body:e.wantsToWrite
;ii(()=>{let e=document.getElementById(`write`)
;nt()&&e?.focus(),M.current||=!!e
},[_]);
let N=ie.activeId?{id:lv,row:ie.activeId}:he.list
,rt=_&&!lp()?J(`email.hint`):l(`write.hint`)
,it=e=>{if(t.fresh.value=void 0,t.trouble.value=``,x.value=!1,document.getElementById(`write`)?.focus(),!m)return void gv(t,{text:e,channel:r,after:et(),next:j.current});if(hv(t,S))return;H.value=``;
let n=gg(e,me)
;e&&(a||u||n.length>0)?t.model.thread.post({op:`note`,text:e,mentions:n}):e&&t.model.send(e,{audience:f}),E.length&&ty(t,S,f)
}
,at=e=>{v||(S.removeFile(e),t.trouble.value=``)
}
,ot=e=>{(!v||y)&&C.addFiles(e),document.getElementById(`write`)?.focus()
}
;return g(`div`,{class:`writes`,children:[O&&g(ma,{obstacle:O,onTemplate:le}),t.hasModel&&!se&&!u&&g(ef,{one:t,onSend:m||O?void 0:it}),se&&g(fv,{found:se,list:ie,customer:b,channel:r,hasSteps:!0}),p&&g(`p`,{class:`notice`,role:`alert`,children:q(`write.yours`,{name:b})}),g(e1,{one:t,me:e.agent}),he.suggestions,g(ps,{id:`write`,class:m?`whispers`:``,draft:C.text,onKey:e=>{if(he.onKey(e)||D(e)||_&&!e.altKey&&!e.ctrlKey&&!e.metaKey)return!0;if(ds(e)&&(O||e.target.closest(`form`)?.reportValidity()===!1))return e.preventDefault(),!0;let t=e.isComposing?void 0:sl(e)?.name
;return!(t===`sendAndPark`&&de)&&!(t===`sendAndComplete`&&z)?!1:(e.preventDefault(),_e(t===`sendAndPark`?`snooze`:`complete`),!0)},keepsDraft:!0,box:_?(e,n)=>g(of,{draft:S,hint:rt,isSending:v,takesFocus:nt,onKey:e,onInput:n,id:`write`,label:l(`write.label`),channel:t.facts.value.channel,model:t.model,list:N,isReply:!0,onRemove:()=>t.trouble.value=``}):void 0,list:N,disabled:O===`optedOut`,hint:m?q(me.length?`mention.hint`:`write.whisperHint`):rt,hasFiles:E.length>S.deleted.length||ae,onSend:it,onTyping:n=>{m||e.socket.send({op:`typing`,session:t.session,on:n})
},before:g(R,{children:[g(`div`,{class:`row`,children:[g(`fieldset`,{class:`switch`,children:[g(`legend`,{class:`unseen`,children:q(`write.to`)}),!d&&g(mv,{one:t,to:`all`,label:q(`write.toCustomer`,{name:b})}),g(mv,{one:t,to:`staff`,label:q(`write.toColleagues`),isOnly:d})]}),g(`span`,{class:`grow`}),m&&g(`span`,{class:`small-text soft cut`,children:ge?q(`mention.notifies`,{names:ge}):q(`write.unseen`,{name:b})})]}),!m&&g(_o,{model:t.model,channel:r,data:t.facts.value.data,children:r?.cc&&g(cf,{one:t})}),ne.value&&!m&&g(`div`,{class:`row quoting`,children:[g(as,{model:t.model,seq:Number(ne.value)}),g(P,{bare:!0,small:!0,icon:K,iconLabel:J(`quote.drop`),onClick:()=>ne.value=``})]})]}),after:g(R,{children:[y&&g(`p`,{class:`soft cut`,children:H.value}),!m&&g(iv,{shown:T,lines:ee,isOpen:x}),!m&&g(r1,{file:te}),!m&&g(av,{one:t}),!_&&g(hs,{files:y?[...E,...C.files]:E,onRemove:at}),g(ra,{text:t.trouble.value}),r&&!m&&!_&&!O&&g(R,{children:[g(eo,{channel:r,text:H.value,content:ue,hasFile:te.value!==``||E.length>0}),g(co,{channel:r,text:H.value,content:ue})]}),g(`div`,{class:`row tools`,children:[!O&&!u&&!_&&g(ss,{model:t.model,onFiles:ot,low:!0}),!m&&!_&&O!==`optedOut`&&g(R,{children:[g(P,{bare:!0,small:!0,icon:pn,iconLabel:q(`responses.open`),onClick:()=>{se||(H.value+=H.value?`
/`:`/`),document.getElementById(`write`)?.focus()
}}),g(P,{bare:!0,small:!0,iconLabel:q(`choices.open`),icon:en,"aria-pressed":x.value,onClick:()=>x.value=!x.value})]}),le&&!O&&g(P,{bare:!0,small:!0,icon:oe,iconLabel:J(`template.title`),onClick:le}),g(`span`,{class:`grow small-text soft cut key-hint`,children:!d&&!de&&!O&&q(m?`write.back`:`write.how`,{key:X(`whisper`)})}),de&&g(P,{bare:!0,small:!0,class:`send-and-park`,title:X(`sendAndPark`),onClick:()=>_e(`snooze`),children:g(`span`,{class:`cut`,children:q(`park.send`)})}),z&&g(P,{bare:!0,small:!0,class:`send-and-park`,title:X(`sendAndComplete`),onClick:()=>_e(`complete`),children:g(`span`,{class:`cut`,children:q(`finish.send`)})}),g(P,{type:`submit`,primary:!0,small:!0,class:`send`,disabled:O!==null,children:[m?q(`write.whisper`):l(v?`talk.sending`:`write.send`),` `,g(fn,{mirror:!0})]})]})]})}),r&&t.dialog.value===`template`&&g(_a,{templates:r.templates,onSend:e=>t.model.thread.post({op:`send`,...e,..._0(t,tt)}),onClose:()=>t.dialog.value=null})]})}
var iy={transfer:`transfer.go`,conclude:`finish.go`,leave:`more.leave`,close:`more.close`,pull:`assign.me`,accept:`offer.accept`,consult:`invite.go`,end_consult:`colleague.remove`,park:`park.go`,tags:`tags.title`}
,ay=(e,{frame:t})=>t.op===`consult`||t.op===`transfer`?sm(e):V(e)
;function oy(e){let t=iy[e.frame.op]
;return ho(e)??(t?q(t):e.frame.op)}
var sy=`conversation-tags`
;function cy({desk:e,one:t,onPerson:n}){let{model:r}=t
,{service:i,queue:a,phase:o,thread:s,audience:c,data:l,wasMentioned:d,isClosed:f,customer:p}=t.facts.value
,m=so(r)
;{let e=t
,{last:n,customer:r,inbox:i,channel:a}=e.facts.value
,o=(i||a)&&n?.by===r?n.seq:0
;G(()=>{let t=requestAnimationFrame(()=>{let t=document.querySelector(`.sheet .log [data-seq="${o}"]`)
,n=t?.closest(`.roll`)
;!t||!n||e.pinned.peek()||t.clientHeight<n.clientHeight/2||t.getBoundingClientRect().top>=n.getBoundingClientRect().top||(n.dispatchEvent(new Event(`scroll`)),t.scrollIntoView(),n.dispatchEvent(new Event(`scroll`)))
})
;return()=>cancelAnimationFrame(t)},[o])
}let h=o===`open`&&c===`all`
,_=e=>{t.to.value=`all`,t.draft(`quote`).value=String(e),document.getElementById(`write`)?.focus()
}
,{name:v}=t
,y=fl(t.facts.value)
,b=y&&t.facts.value.inbox?.reply_due
,x=r.events.value.some(e=>e.by===p&&(e.type===`message`||e.type===`notice`&&e.kind===`file`))
,S=()=>t.dialog.value=null
,C=$.value===`all`&&!e.isActive(t.session)&&u.value.q
,H=[i&&T(i),a&&pa(a)].filter((e,t,n)=>e&&n.indexOf(e)===t)
;return g(`section`,{class:`sheet`,"aria-label":q(`sheet.title`,{name:v}),children:[g(p_,{desk:e,one:t,onPerson:n}),g(`div`,{class:`about`,children:[g(go,{channel:t.facts.value.channel}),m?.kind===`email`&&g(`bdi`,{class:`address cut`,children:es(m.address)}),l[`system.spam_suspected`]&&g(`b`,{class:`suspected`,title:J(`email.spamWhy`),children:J(`email.spam`)}),he(l)&&x&&g(`span`,{class:`left-message`,children:q(`sheet.leftMessage`)}),g(`span`,{class:`soft cut`,children:H.join(`, `)}),g(uy,{desk:e,one:t}),g(`span`,{class:`grow`}),b&&g(`span`,{class:`soft`,children:q(`sheet.replyDue`,{due:gi(b)})})]}),C&&g(np,{one:t,q:C}),s&&g(dm,{one:t,thread:s}),t.past.value?g(m_,{one:t,past:t.past.value}):g(lo,{model:r,describe:o===`reading`?ac:og,canWrite:h||!!t.facts.value.completing,onQuote:h&&m?.capabilities?.quotes?_:void 0,Below:t.hasModel?nf:void 0,prefersText:!!C,unread:t.fresh.value,pinned:t.pinned.value,through:t.through,children:[g(lc,{model:r}),g(_s,{model:r,explain:ay,describeWrite:oy,onEdit:(e,n)=>t.writeAgain(e,n),actions:e=>g(fy,{one:t,entry:e})}),g(cc,{model:r,explain:V})]}),!t.past.value&&g(rf,{desk:e,one:t}),g(py,{desk:e,one:t}),o!==`open`&&g(gh,{desk:e,one:t}),(o===`open`||d&&!f)&&g(ly,{desk:e,one:t,channel:m}),y&&t.dialog.value===`invite`&&g(gd,{one:t,onClose:S}),y&&t.dialog.value===`park`&&g(df,{one:t,onClose:S}),y&&m&&t.dialog.value===`merge`&&g(gf,{desk:e,one:t,address:m.address,onClose:S}),t.dialog.value===`routing`&&g(_f,{session:t.session,name:v,onClose:S})]})}
function ly({desk:e,one:t,channel:n}){let r=(gr(t.facts.value.channel)?.kind??`email`)===`email`
;return n===void 0&&r?g(`p`,{class:`done`,children:Q(`loading`)}):g(ry,{desk:e,one:t,name:t.name,channel:n??null})}
function uy({desk:e,one:t}){let{tags:n,unit:r,phase:a,isClosed:o,completing:s}=t.facts.value
,c=a===`open`||a===`wrap-up`||!!s
;return g(oc,{id:sy,label:q(`tags.title`),addLabel:q(`tags.add`),tags:n,available:i(r),onChange:c?e=>t.request({op:`tags`,...e}):o?n=>w(`POST /v1/sessions/{session}/tags`,{path:{session:t.session},body:{id:N(),...n}}).then(()=>t.readLateEvents()).catch(t=>e.trouble.value=dt(t)):void 0})}
var dy=[410,413,422]
;function fy({one:e,entry:t}){let{state:n,tried:r,frame:i,refusal:a}=t
;return i.op===`send`?n===`refused`&&!dy.includes(a?.status??0)?g(P,{small:!0,onClick:()=>e.model.resend(t),children:q(a?.code===`already_answered`?`pending.anyway`:`pending.again`)}):n!==`sending`||r?null:g(P,{bare:!0,small:!0,onClick:()=>e.writeAgain(e.model.withdraw(t),t),children:q(`pending.back`)}):null}
function py({desk:e,one:t}){let{closesAt:n,phase:r,here:i,customer:a,email:o,inbox:s,parked:c}=t.facts.value
,l=n?Math.max(0,(Date.parse(n)-ti.value)/1e3):0
;return fi.value?r===`open`?s&&c?g(`p`,{class:`notice quiet`,children:[g(`span`,{class:`grow`,children:q(`done.parked`,{due:gi(c.due)})}),g(P,{bare:!0,small:!0,onClick:()=>void e.pull(t.session,s.assignee),children:q(`workbin.resume`)}),g(ag,{desk:e,one:t})]}):pl(t.facts.value)?g(`p`,{class:`notice quiet`,children:[g(`span`,{class:`grow`,children:[g(`b`,{children:[Q(`withBot`),`.`]}),` `,Q(`withBot.hint`)]}),g(P,{bare:!0,small:!0,onClick:()=>void e.pull(t.session,null),children:Q(`takeOver`)})]}):ml(t.facts.value)?g(`p`,{class:`notice overdue`,children:[g(d,{}),q(`sheet.overdue`,{name:F(t.name)})]}):n?g(`p`,{class:`notice`,children:q(`sheet.closes`,{time:ct(l)})}):i.get(a)?.away?g(`p`,{class:`notice quiet`,children:[g(o?tn:ui,{}),q(o?`sheet.awayEmail`:`sheet.away`,{name:F(t.name),email:F(o?.address??``)})]}):null:null:g(`p`,{class:`notice`,role:`status`,children:[g(ar,{}),g(`span`,{children:[g(`b`,{children:q(`lost.since`,{time:si(mi.value)})}),` `,q(`lost.writeOn`)]})]})}
function my(e){let t={name:``,identifiers:[]}
;return no(z.value?.channels,t).length===0?[]:[{group:`others`,label:J(`new.title`),icon:de,run:()=>e.newMessage.value=t}]}
var hy=[`break`,`lunch`,`after call work`,`training`]
;function gy(e){let t={break:`reason.break`,lunch:`reason.lunch`,"after call work":`reason.after`,training:`reason.training`,no_answer:`reason.noAnswer`}
;return Object.hasOwn(t,e)?q(t[e]):e}
var _y=()=>z.value?.reasons.length?z.value.reasons:hy
;function e2({desk:e,onCommands:t}){let{value:n}=e.own
,{value:r}=e.wanted
,i=n?.state===`ready`
,a=e.socket.state.value===`connected`&&!r
,o=(r??n?.state)===`ready`?q(`own.ready`):q(`own.notReady`)
,s=!i&&n?.reason&&!r?`: ${gy(n.reason)}`:``
,c=y()?ge(e.agent):void 0
,l=c?gt(c):``
,u=!i&&l||`${o}${s}`
,d=U(!1)
,f=U(!1)
;return g(`header`,{children:[g(`span`,{class:`own`,children:[g(P,{id:`ready`,small:!0,"aria-pressed":i,title:q(i?`own.rest`:`own.go`),onClick:()=>{fd(),e.go(i?`not_ready`:`ready`)
},children:[g(`span`,{class:`dot ${i&&a?`on`:``}`}),g(`span`,{class:`cut`,children:a||!n?g(`b`,{children:u}):q(`own.unsure`,{state:u})})]}),g(v,{label:q(`own.menu`),icon:te,children:[g(P,{bare:!0,onClick:()=>void e.go(`ready`),children:q(`own.ready`)}),_y().map(t=>g(P,{bare:!0,onClick:()=>void e.go(`not_ready`,t),children:[q(`own.notReady`),`: `,gy(t)]},t)),c&&g(P,{bare:!0,onClick:()=>d.value=!0,children:l||q(`away.go`)}),g(P,{bare:!0,onClick:()=>f.value=!0,children:q(`own.notifications`)})]})]}),d.value&&g(ff,{agent:e.agent,onClose:()=>d.value=!1}),f.value&&g(sp,{onClose:()=>f.value=!1}),g(`span`,{class:`grow`}),my(e).map(({label:e,run:t})=>g(P,{bare:!0,small:!0,icon:rr,iconLabel:q(`list.compose`),onClick:t},e)),g(P,{bare:!0,small:!0,class:`commands`,icon:dn,onClick:t,children:[g(`span`,{class:`unseen`,children:q(`commands.title`)}),g(`kbd`,{children:X(`commands`)})]})]})}
function t2({desk:e}){let{state:t,reason:n}=e.own.value??{}
;return t!==`not_ready`||n!==`no_answer`?null:g(`div`,{class:`no-answer`,role:`alert`,children:[g(`p`,{children:q(`own.noAnswer`)}),g(P,{small:!0,disabled:e.wanted.value!==null,onClick:()=>void e.go(`ready`),children:q(`own.go`)})]})}
var n2=()=>document.getElementById(`write`)?.focus()
;function r2(e,t){return[...function(e,t){let{value:n}=e.current
;if(!n)return[];let{phase:r,inbox:a}=n.facts.value
,s=fl(n.facts.value)
;return[s&&{group:`here`,label:q(a?`assign.title`:`transfer.long`),icon:ta,key:`transfer`,run:()=>ne(`transfer`)},s&&{group:`here`,label:q(`write.toColleagues`),icon:ui,key:`whisper`,run:()=>function(e){let{value:t}=e.current
;t&&(t.to.value=t.to.value===`staff`?`all`:`staff`),n2()
}(e)},(s||r===`wrap-up`)&&{group:`here`,label:q(`finish.long`),icon:x,key:`finish`,run:i2},...(function(e){let{value:t}=e.facts
,n=fl(t)&&!t.inbox
,r=(t.phase===`open`||t.phase===`wrap-up`)&&i(t.unit).length>0
,a=n?t.consults.filter(({agent:e})=>e):[]
;return[n&&{label:q(`invite.long`),icon:m,key:`invite`,run:()=>e.dialog.value=`invite`},e.canPark&&{label:q(`park.long`),icon:ua,key:`park`,run:()=>e.dialog.value=`park`},r&&{label:q(`tags.add`),icon:_n,key:`tag`,run:()=>ne(`conversation-tags`)},...a.flatMap(t=>pd(e,t)).map(({label:e,run:t})=>({label:e,run:t,icon:an}))].filter(e=>e!==!1).map(e=>({...e,group:`here`}))})(n),s&&!!a&&{group:`here`,label:q(`finish.spam`),icon:o,run:()=>n.complete({spam:!0})},s&&!a&&{group:`here`,label:q(`more.close`),icon:K,run:()=>n.close()},r===`open`&&!a&&{group:`here`,label:q(s?`more.leave`:`more.leaveCoaching`),icon:me,run:()=>n.leave()},{group:`here`,label:q(`person.long`),icon:pi,key:`person`,run:()=>t.showPerson()},r===`done`&&{group:`here`,label:q(`done.close`),icon:K,run:()=>e.close(n.session)}].filter(e=>e!==!1)}(e,t),...function(e,t){let[n]=e.offers.value
,r=n?A(n.nick,n.session):``
;return[n!==void 0&&{group:`self`,label:q(`offer.acceptWhom`,{name:r}),icon:x,key:`accept`,run:()=>e.accept(n)},n!==void 0&&{group:`self`,label:q(`offer.declineWhom`,{name:r}),icon:K,key:`decline`,run:()=>e.decline(n)},{group:`self`,label:q(`own.toggle`),icon:tt,key:`ready`,run:()=>function(e){e.go(e.own.value?.state===`ready`?`not_ready`:`ready`)
}(e)},..._y().map(t=>({group:`self`,label:`${q(`own.notReady`)}: ${gy(t)}`,icon:tt,run:()=>void e.go(`not_ready`,t)})),...Object.keys(ud).filter(e=>e!==dd.value).map(e=>({group:`self`,label:q(`sound.${e}`),icon:gn,run:()=>function(e){dd.value=e,ld.set(`loudness`,e),nd(ud[e])
}(e)})),{group:`self`,label:q(`keys.title`),icon:en,key:`keys`,run:t.showKeys},{group:`self`,label:q(`own.signOut`),icon:fn,run:()=>void ir()}].filter(e=>e!==!1)}(e,t),...function(e){let t=t=>()=>{let n=e.lists.near(t)
;n&&e.choose(n)
}
,n=e.held.value.map(t=>{let{last:n}=t.facts.value
,r=n?`, ${n.text.slice(0,60)}`:``
;return{group:`others`,label:`${t.name}${r}`,icon:aa,run:()=>e.choose(t.session)}})
;return[{group:`others`,label:q(`keys.next`),icon:te,key:`next`,run:t(1)},{group:`others`,label:q(`keys.previous`),icon:ca,key:`previous`,run:t(-1)},...n,...e.lists.assigned.value.map(({session:t,nick:n,subject:r})=>({group:`others`,label:[A(n,t),r].filter(Boolean).join(`, `),icon:aa,run:()=>e.choose(t)})),...cp.map(e=>({group:`others`,label:Q(`view.go`,{name:Q(`view.${e}`)}),icon:en,run:()=>M(up(e),{step:!0})}))]}(e),...my(e),...function(e){let t=e.lists.assigned.value.filter(({status:e})=>e===`parked`)
,n=(t,n)=>({session:r,nick:i})=>({group:`others`,label:q(t,{name:A(i,r)}),icon:n,run:()=>void e.pull(r)})
;return[...t.map(n(`workbin.resumeWhom`,ua)),...hp(e).map(n(`pull.takeWhom`,tt))]}(e)]}
function i2(){let e=document.getElementById(dh)
;e?.contains(document.activeElement)?mh():e?.checkVisibility()?e.querySelector(`input`)?.focus():ne(fh)
}
function a2({name:e,nth:t},n,r){let i={commands:r.showCommands,write:n2,part:o2}
;if(i[e])return i[e](),!0;if(e===`nth`&&t){let e=n.lists.near(t,!0)
;return e&&n.choose(e),e!==void 0}let a=r2(n,r).find(({key:t})=>t===e)
;return a?.run(),a!==void 0}
function o2(){let e=[document.querySelector(`.line.here`)?`.line.here`:`#ready`,`.roll`,`#write`,`.side button, .side input`].map(e=>document.querySelector(e)).filter(e=>e?.checkVisibility())
;e[(e.findIndex(e=>e?.closest(`aside, .roll, .composer`)?.contains(document.activeElement))+1)%e.length]?.focus()
}
function s2({desk:e}){return e.trouble.value?g(`p`,{class:`toast`,role:`alert`,children:[e.trouble.value,g(P,{bare:!0,small:!0,icon:K,iconLabel:q(`trouble.close`),onClick:()=>e.trouble.value=``})]}):null}
function c2({one:e}){let{nick:t,contact:n,data:r}=e.facts.value
,{name:i}=e
,a=Object.entries(n).filter(([e,n])=>e!==`name`||n!==t)
;return g(`section`,{class:`contact-section`,children:[g(`div`,{class:`row who`,children:[g(oa,{name:i,class:`big`}),g(`div`,{class:`grow`,children:[g(`h2`,{dir:`auto`,children:i}),g(l2,{facts:e.facts.value})]})]}),g(`dl`,{class:`facts`,children:[...a,...Object.entries(r)].map(([e,t])=>g(tl,{name:e,value:t},e))})]})}
function l2({facts:{identity:e,link:t}}){let n=e!==``||t?.verified
;return g(`p`,{class:`small-text soft row`,children:[n?g(nt,{size:`small`,class:`proved`}):g(pi,{size:`small`}),g(`span`,{class:`cut`,children:e?q(`person.proved`,{identity:F(e)}):q(n?`person.verified`:`person.said`)})]})}
function u2({desk:e,one:t}){let{link:n,nick:r,unit:i,contact:a,data:o,phase:s,channel:c,invitedAs:l,isClosed:u,inbox:d}=t.facts.value
,{session:f}=t
,p=t.through!==``
,m=p||!B.value?f:``
,h=cm(t)
,_=B.value||p&&!u&&!h
,v=`${n?.seq} ${d?.assignee} ${s===`reading`}`
,y=hc(n?.contact_id??f,m,v,_)
,x=n?.previous
,{value:S}=y.profile.data
,C=c!==``&&!S&&(!_||!!y.profile.problem.value)
,{data:H}=pt(async()=>C?ha(f):null,`${f} ${C}`)
,T=H.value?.address
,ee=T?[{kind:`channel`,scope:c,value:T,verified:!1}]:[]
,te={name:S?.attributes.name??r,identifiers:S?.identifiers??ee,channel:c}
;return g(el,{contact:y,conversation:{session:f,name:t.name,unit:i,attributes:a,isOwnStart:h&&!_,revision:JSON.stringify([n?.seq,y.profile.data.value?.version,o])},status:g(l2,{facts:t.facts.value}),actions:g(ro,{recipient:te,onOpen:t=>e.newMessage.value=t}),rareActions:!l&&(s!==`reading`||B.value)&&g(io,{session:f,name:t.name,isOnChannel:c!==``,revision:u}),readOnly:!p&&!B.value,selected:t.past.value?.session,onOpen:n=>{m?t.past.value=n:e.choose(n.session)
},children:[T&&g(tl,{name:`channel`,value:es(T)}),Object.entries(o).map(([e,t])=>g(tl,{name:e,value:t},e)),x&&g(_c,{label:q(`person.previous`),children:[Z(x.agent),`, `,b(x.at)]})]})}
function d2({one:e}){let{here:t,me:n,consults:r}=e.facts.value
,i=[...t.values()].filter(({role:e})=>e!==`flow`)
;if(i.length===0)return null;let a=({role:t,nick:n})=>t===`customer`?A(n,e.session):n??``
;return g(`section`,{children:[g(`h2`,{children:q(`people.title`)}),g(`ul`,{class:`people`,children:[i.map(t=>g(`li`,{class:f2(t)?`unseen-by-customer`:``,children:[g(oa,{name:a(t),highlighted:t.party===n,...t.role===`bot`?{icon:hi}:{}}),g(`span`,{class:`grow cut`,dir:`auto`,children:t.party===n?q(`people.you`):a(t)}),g(`span`,{class:`small-text soft`,children:function(e,t){if(e.away)return q(`people.away`);if(t.model.typists.value.has(e.party))return q(`people.writes`);let n=t.facts.value.consults.find(({agent:t})=>t===e.agent)
;return n?q(`people.${n.mode}`):e.audience===`supervisors`?q(`people.watches`):f2(e)?q(`people.coaches`):e.role===`customer`?rc(t.model):e.party===t.facts.value.me?q(`people.youAnswer`):q(e.role===`bot`?`people.bot`:`people.answers`)}(t,e)}),fl(e.facts.value)&&r.filter(({agent:e})=>e===t.agent).map(t=>g(md,{one:e,consult:t},t.consult))]},t.party)),r.filter(({agent:e})=>!e).map(t=>g(hd,{one:e,consult:t},`invitation ${t.consult}`))]})]})}
var f2=({audience:e=`all`})=>e!==`all`
;function p2({desk:e,one:t,isOpen:n,onClose:r}){let{phase:i,isClosed:a,service:o,audience:s}=t.facts.value
;return g(`aside`,{tabIndex:0,class:`side ${n?`open`:``}`,"aria-label":q(`person.title`),children:[g(P,{bare:!0,small:!0,class:`fold`,icon:K,iconLabel:q(`person.close`),onClick:r}),i!==`taking`&&o?g(u2,{desk:e,one:t}):g(c2,{one:t}),i===`open`&&s===`all`&&!!z.value?.actions?.length&&g(af,{one:t},t.session),i===`open`&&cn(o)?.assist&&g(_d,{one:t}),!a&&g(d2,{one:t}),(!e.isActive(t.session)||$.value===`all`)&&!e.only&&g(rp,{one:t})]})}
var m2=()=>new URLSearchParams(location.hash.slice(1)).get(`session`)?.trim().toLowerCase()||null
,h2=Y(m2())
;addEventListener(`hashchange`,()=>h2.value=m2());
function g2({desk:e,session:t}){G(()=>sr(()=>e.socket.lastReceivedAt),[e]);
let n=U(!1)
,{value:r}=e.current
,i=e.offers.value.find(e=>e.session===t)
;return g(`div`,{class:`staff desk embedded`,children:[g(`main`,{children:[r&&!i?g(`div`,{class:`panel`,"data-phase":r.facts.value.phase,"data-session":t,children:[g(cy,{desk:e,one:r,onPerson:()=>n.value=!n.value}),g(p2,{desk:e,one:r,isOpen:n.value,onClose:()=>n.value=!1})]}):g(`section`,{class:`sheet wide`,"aria-label":q(`empty.title`),children:g(`div`,{class:`empty`,children:i?g(`ul`,{"aria-label":q(`offer.title`),children:g(ul,{offer:i,rings:!0,onAccept:()=>e.accept(i),onDecline:()=>e.decline(i)})}):g(`p`,{role:`status`,children:q(`embedded.notYours`)})})}),g(s2,{desk:e})]}),e.newMessage.value&&g(sf,{desk:e,recipient:e.newMessage.value}),g(`footer`,{class:`status ${fi.value?``:`lost`}`,children:[g(`h1`,{class:`unseen`,children:`Holdfast`}),g(`span`,{class:`grow`}),g(mt,{state:e.socket.state.value})]})]})}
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
var a4=20
,o4=100
,s4=_2/4
;async function c4(e,t){let n={entries:[],cursor:``,partial:!1}
;for(let r=0
;r<t.pages;r+=1){let r=await D(`GET /v1/inbox`,{query:{...e,cursor:n.cursor,limit:50}})
;if(n.entries.push(...r.entries),n.partial||=r.partial,n.cursor=r.cursor??``,!n.cursor)break;t.notBefore=Math.max(t.notBefore,Date.now())+s4
}return n}
var l4=class extends ut{constructor(e){let t={pages:a4,notBefore:0}
;super(()=>(t.notBefore=0,Promise.all(e.map(e=>c4(e,t))))),this.entries=L(()=>this.data.value?.flatMap(({entries:e})=>e)??[]),this.hasMore=L(()=>!!this.data.value?.some(({cursor:e})=>e)),this.scan=t
}
async readMore(e=!1){this.hasMore.peek()&&(this.scan.pages=Math.max(this.scan.pages+a4,e?o4:0),await this.load())
}
}
,u4=[`waiting`,`answered`,`filing`,`finished`]
;function d4({phase:e,since:t}){return e===`done`?`finished`:e===`wrap-up`?`filing`:t||e===`taking`?`waiting`:`answered`}
var f4={waiting:(e,t)=>p4(e.since??`~`,t.since??`~`),answered:(e,t)=>p4(t.last?.at??``,e.last?.at??``),filing:(e,t)=>p4(e.last?.at??``,t.last?.at??``),finished:(e,t)=>p4(t.doneAt,e.doneAt)}
,p4=(e,t)=>e<t?-1:+(e>t)
;function m4({desk:e,one:t,brief:n}){let{last:r,since:i,phase:a,customer:o,invitedAs:s,channel:c}=t.facts.value
,{value:l}=t.unread
,{name:u}=t
,d=t.model.typists.value.has(o)
,f=r?.by===t.facts.value.customer
,p=ei(()=>r?f?ls(r):us(r.text):``,[r,f])
,m=e.chosen.value===t.session||a===`done`?``:t.unsent
,h=m||(d?q(`line.writes`):a===`taking`?q(`line.taking`):p)
,_=g(`span`,{class:`last cut ${d?`writes`:``}`,dir:`auto`,children:[m&&g(`b`,{class:`draft`,children:[q(`line.draft`),` `]}),h]})
,v=ml(t.facts.value)
;return g(oh,{desk:e,session:t.session,name:u,channel:c,class:`${n?`brief`:``} ${l?`unread`:``}`,wait:i&&!n?{since:i,isOverdue:v}:null,time:r&&gi(r.at),badges:g(R,{children:[l>0&&g(`span`,{class:`count`,children:[l,g(`span`,{class:`unseen`,children:[` `,q(`line.unread`,{count:l})]})]}),g(go,{channel:c,bare:!0}),v&&g(`span`,{class:`overdue`,children:q(`line.overdue`)}),s&&g(`span`,{class:`invited ${s}`,children:q(`invite.${s}`)}),n&&_]}),children:!n&&_})}
function h4({title:e,class:t,children:n,count:r=n.length}){return n.length===0?null:g(`section`,{class:t,"aria-label":e,children:[g(`h2`,{children:[g(`b`,{children:e}),` `,r]}),g(`ul`,{children:n})]})}
var g4=[`waiting`,`answered`,`filing`]
,_4=8e3
,e3=(e,t)=>t.flatMap(t=>e.conversations.value.get(t)??[])
;function t3({session:e,name:t,facts:n}){let{service:r,queue:i,channel:a,assigned:o,tags:s,overdue:c,phase:l}=n.value
,u=l===`done`?`closed`:l===`wrap-up`?`wrap_up`:`active`
;return{...fm,session:e,nick:t,service:r,queue:i,status:u,channel:a||null,agent:o||null,tags:[...s],overdue:!!c}}
function n3({desk:e,part:t,chats:n}){return g(h4,{class:t,title:q(`list.${t}`),children:n.map(n=>g(m4,{desk:e,one:n,brief:t!==`waiting`},n.session))})}
function r3({desk:e,calm:{order:t,handlers:n}}){let r=g4.flatMap(n=>e3(e,t[n])).map(t3)
;return ii(()=>{e.lists.liveRows.value=r
}),g(`div`,{class:`live-chats`,...n,children:g4.map(n=>g(n3,{desk:e,part:n,chats:e3(e,t[n])},n))})}
var i3=t(async()=>(await I(async()=>{let{default:e}=await import(`./review-Review.js`)
;return{default:e}},__vite__mapDeps([44,1,2,45]),import.meta.url)).default)
,a3=200
;function o3(e,{agent:t=``,queue:n=``}){let r=t&&y()?[{view:`parked`,agent:t}]:[]
;return{mine:[{view:e,agent:t}],team:[{view:`waiting`,queue:n},{view:`unattended`,queue:n},...r],open:[{view:e,agent:t,queue:n},...r],snoozed:[{view:`parked`,agent:t}],follow_up:[{view:e}]}[e]}
function s3({desk:e,view:t,calm:{order:n,handlers:r}}){let{value:i}=u
,a=t===`mine`&&(i.agent??e.agent)===e.agent
,o=function(e,t,n){let r=o3(t,u.value)
,i=ei(()=>n?e.lists.mine:new l4(r),[JSON.stringify(r)])
,a=O(()=>gp(e)[t]).value
,o=()=>n||e.bulk.selected.peek().length>0||Date.now()<i.scan.notBefore||void i.load()
;return G(()=>(e.lists.readRest=()=>i.readMore(!0),i.load(),n?void 0:()=>i.cancel()),[i,n||e.lists.revision.value]),G(()=>{let e=t===`follow_up`||!a||i.entries.peek().length===0
;i.data.peek()&&(r4()||e&&!document.hidden)&&o()
},[a]),G(()=>i4(o,_2),[i]),i}(e,t,a)
,s=function(e){let t=W(void 0)
,{value:n}=e.lists.assigned
;return t.current=[...n,t.current].find(t=>t?.mentioned&&t.session===e.chosen.value),t.current?[t.current,...n]:n}(e)
,c=U(a?a3:50)
,l=e=>function(e,t){let{nick:n,subject:r,preview:i,queue:a,service:o,tags:s}=e
,c=e.agent??e.workbin?.match(/^agent:(.*)/)?.[1]
,l=t.state===`late`&&e.status===`waiting`&&nr(e.at).heat===`hot`
,u=t.state===`overdue`&&e.overdue
,d=l||u?t.state:e.status
,f={tag:s.find(e=>e===t.tag),state:d,queue:a,service:o,agent:c,channel:e.channel??`web`,unit:cn(o)?.unit}
,p=[n,r,i?.text,a&&pa(a),c&&Z(c),...s.map(C)]
,m=k(t.text??``).split(/\s+/)
;return th.every(e=>!t[e]||t[e]===f[e])&&m.every(e=>k(p.join(` `)).includes(e))}(e,i)
,d=t===`open`&&B.value?e.board.value:null
,f=d?_m(d).filter(l):[]
,p=d&&i.tag?_m(d).length:0
,m=[...f,...a?s:o.entries.value]
,h=g4.flatMap(e=>n[e])
,_=function(e,t){let n=e=>Date.parse(hm(e)??e.inbox?.last_activity??``)||0
,r=[...new Map(e.map(e=>[e.session,e])).values()].sort((e,t)=>n(e)-n(t))
;return ih.map(e=>[e,r.filter(n=>function(e,t){return t&&e.mentioned?`mentions`:e.status===`open`?hm(e)?`waiting`:e.inbox?.with_bot?`bot`:`answered`:e.status===`parked`?t&&e.unread?`waiting`:`snoozed`:e.status===`follow_up`?`follow_up`:e.status===`waiting`?`queued`:`live`}(n,t)===e)]).filter(([,e])=>e.length>0)}(function(e,t){let n=W(t)
,r=[...t]
,i=new Set(e.bulk.selected.value)
;for(let{session:e}
of t)i.delete(e);
return n.current.forEach((t,n)=>{i.delete(t.session)&&!e.isActive(t.session)&&r.splice(n,0,t)
}),n.current=r,r}(e,m).filter(e=>l(e)&&!h.includes(e.session)),a)
,v=_.flatMap(([,e])=>e)
,y=e3(e,a?n.finished:[]).filter(e=>l(t3(e))&&!v.some(({session:t})=>t===e.session))
,b=[...v,...y.map(t3)]
;ii(()=>{e.lists.viewRows.value=b
});
let x=(a||!!d)&&e3(e,h).some(e=>l(t3(e)))
,S=_.some(([,e])=>e.length>c.value)
,H=S||o.hasMore.value
,T=()=>{c.value+=50,S||o.readMore()
}
,ee=({session:t},n)=>n<c.value||t===e.chosen.value
;return g(`div`,{class:`scroll`,...r,children:[_.map(([t,n])=>g(h4,{class:`entries`,title:Q(`group.${t}`),count:n.length,children:n.filter(ee).map(t=>g(uh,{desk:e,entry:t},t.session))},t)),H&&g(P,{bare:!0,small:!0,class:`more`,onClick:T,children:Q(`more`)}),g(n3,{desk:e,part:`finished`,chats:y}),g(c3,{listing:o,view:t,isEmpty:b.length===0&&!H&&!x,omitted:d?d.more.waiting+d.more.open+p:0}),t===`follow_up`&&g(i3,{})]})}
function c3({listing:e,view:t,isEmpty:n,omitted:r}){let[i,a]=[e.data.value,e.problem.value]
;if(a)return g(ra,{text:ee()?dt(a):``});let o=[n&&Q(i?rh(u.value)?`empty.filtered`:`empty.${t}`:`loading`),e.hasMore.value&&Q(`checked`,{count:e.entries.value.length}),i?.some(({partial:e})=>e)&&Q(`partial`),r>0&&Q(`omitted`,{count:r})]
;return g(`p`,{class:`remarks`,"aria-live":`polite`,children:o.filter(Boolean).join(` `)})}
var l3=[`late`,`overdue`,`waiting`,`active`,`wrap_up`,`open`]
;function u3(){let[e,t]=[u.value,function(){let{queues:e=[],services:t=[],channels:n=[],agents:r=[],units:a=[]}=z.value??{}
,o=$.value!==`mine`||B.value
;return{state:l3.map(e=>({value:e,label:Q(`status.${e}`,{time:ni(ai.value)})})),queue:e.map(({queue:e})=>({value:e,label:pa(e)})),service:t.map(({service:e})=>({value:e,label:T(e)})),channel:[{value:`web`,label:Q(`filter.web`)},...n.map(({channel:e})=>({value:e,label:ue(e)}))],agent:o?r.map(e=>({value:e.agent,label:ea(e)})):[],unit:a.map(({unit:e,title:t})=>({value:e,label:t||e})),tag:i().map(e=>({value:e,label:C(e)}))}}()]
,n=e.text??``
,r=()=>M({...up(`all`),q:n.trim()},{step:!0})
;return g(R,{children:[g(`div`,{class:`find`,role:`search`,children:[g(dn,{}),g(`input`,{type:`search`,dir:`auto`,"aria-label":Q(`search`),placeholder:Q(`search`),value:n,onInput:({currentTarget:e})=>M({text:e.value}),onKeyDown:e=>e.key===`Enter`&&!e.isComposing&&r()}),g(v,{label:Q(`filter`),icon:mn,class:`bare`,form:!0,lazy:!0,children:g(`form`,{children:th.filter(e=>t[e].length>(e===`tag`?0:1)).map(n=>n===`agent`&&E.value?g(tr,{label:Q(`filter.agent`),choices:t.agent,chosen:Z(e[n]??``),onChange:e=>M({agent:e})},n):g(_,{label:Q(`filter.${n}`),emptyLabel:Q(`filter.any`),choices:t[n],value:e[n]??``,onChange:({currentTarget:e})=>M({[n]:e.value})},n))})})]}),g(`div`,{class:`chips`,children:[th.filter(t=>e[t]).map(n=>{let r=t[n].find(({value:t})=>t===e[n])?.label??(n===`agent`?Z:String)(e[n]??``)
;return g(`button`,{type:`button`,class:`chip`,"aria-label":Q(`filter.remove`,{label:r}),onClick:()=>M({[n]:``}),children:[r,g(K,{size:`small`})]},n)}),th.some(t=>e[t])&&g(op,{}),n!==``&&g(P,{small:!0,icon:dn,onClick:r,children:Q(`search.all`)})]})]})}
function d3({desk:e,onCommands:t}){let n=$.value===`contacts`?`mine`:$.value
;ii(()=>e.bulk.clear(),[n]);
let{value:r}=e.offers
,i=function(e){let t=U(!1)
,n=W(e.order.peek())
,r=W(void 0)
,{value:i}=e.order
;n.current=t.value?function(e,t){let n=new Set(u4.flatMap(e=>t[e]))
,r=new Set(u4.flatMap(t=>e[t]))
,i=i=>[...e[i].filter(e=>n.has(e)),...t[i].filter(e=>!r.has(e))]
;return{waiting:i(`waiting`),answered:i(`answered`),filing:i(`filing`),finished:i(`finished`)}}(n.current,i):i;
let a=()=>{clearTimeout(r.current),t.value=!1
}
,o=()=>{clearTimeout(r.current),r.current=setTimeout(a,_4),t.value=!0
}
;G(()=>a,[]);
let s={onPointerMove:o,onPointerLeave:a,onFocusIn:o,onFocusOut:a}
;return{order:n.current,handlers:s}}(e)
;return g(`aside`,{class:`lines`,"aria-label":q(`list.title`),children:[g(`h1`,{class:`unseen`,children:q(`list.title`)}),g(e2,{desk:e,onCommands:t}),g(`p`,{class:`unseen`,role:`alert`,children:r[0]&&ll(r[0],`notify.offer`)}),g(f3,{desk:e}),g(_p,{desk:e}),g(t2,{desk:e}),g(p3,{desk:e}),g(`ul`,{class:`offers`,"aria-label":q(`offer.title`),children:r.map((t,n)=>g(ul,{offer:t,rings:n===0,onAccept:()=>e.accept(t),onDecline:()=>e.decline(t)},t.reservation))}),g(r3,{desk:e,calm:i}),n===`all`?g(ep,{desk:e}):g(R,{children:[g(u3,{}),g(s3,{desk:e,view:n,calm:i},n)]}),g(pf,{desk:e})]})}
function f3({desk:e}){let t=[...e.held.value.filter(({facts:e})=>ml(e.value)).map(({name:e})=>q(`sheet.overdue`,{name:F(e)})),...e.lists.unread.value.map(({nick:e,session:t})=>q(`notify.reply`,{name:F(A(e,t))}))]
;return g(`p`,{class:`unseen`,"aria-live":`assertive`,children:t.join(` `)})}
function p3({desk:e}){let t=({model:e})=>e.outbox.value.some(({state:e,frame:t})=>e===`refused`&&t.kind!==`read`)||e.files?.uploads.value.some(({error:e})=>e)
,n=[...e.conversations.value.values()].filter(n=>!n.isHeld&&n!==e.current.value&&t(n))
;return g(`div`,{class:`rejected`,"aria-live":`assertive`,children:n.map(({session:t,name:n})=>g(P,{small:!0,icon:d,onClick:()=>e.choose(t),children:g(`span`,{class:`cut`,children:q(`list.rejected`,{name:F(n)})})},t))})}
var m3=2
,h3=({frame:e})=>e.op===`send`||e.op===`note`
;function g3({desk:e}){let{value:t}=e.own
,n=t?.load??0
,r=t?.work?.map(({work:e,weight:t})=>`${F(e)} (${t})`).join(`, `)
,i=[...e.conversations.value.values()].reduce((e,{model:t})=>e+t.outbox.value.filter(h3).length,0)
,a=[...e.board.value?.queues??[]].sort((e,t)=>t.waiting-e.waiting).slice(0,m3)
;return g(R,{children:[t&&g(`span`,{children:[g(`b`,{children:n}),` `,q(n===t.busy?`status.room`:`status.load`,{capacity:t.capacity??0})]}),r&&g(`span`,{class:`cut`,children:q(`status.external`,{names:r})}),a.map(({queue:e,waiting:t,longest_since:n})=>g(`span`,{children:[pa(e),`:`,` `,t?q(`status.line`,{count:t,time:n?ct(ri(n)):``}):q(`status.nobody`)]},e)),!fi.value&&g(R,{children:[i>0&&g(`span`,{children:q(`status.unsent`,{count:i})}),g(`button`,{type:`button`,class:`keys`,onClick:()=>e.socket.probe(),children:q(`status.try`)})]}),gu.value&&dd.value!==`off`&&g(`span`,{class:`mute`,children:q(`status.mute`)})]})}
function _3({desk:e}){let t=e.own.value?.state===`ready`
,n=e.lists.listed.value.length>0||Object.values(gp(e)).some(Boolean)
,r=e.board.value?.queues.reduce((e,{waiting:t})=>e+t,0)
,[i]=e.offers.value
;return i?g(`section`,{class:`sheet wide`,"aria-label":q(`empty.title`),children:g(`div`,{class:`empty`,children:[g(t6,{}),g(`h2`,{children:ll(i,`title.offer`)}),g(`p`,{children:q(`empty.offer`,{key:X(`accept`)})})]})}):g(`section`,{class:`sheet wide`,"aria-label":q(`empty.title`),children:g(`div`,{class:`empty`,children:[g(t6,{}),g(`h2`,{children:r?q(`empty.queued`,{count:r}):q(n||r===void 0?`empty.some`:`empty.nobody`)}),g(`p`,{children:q(t?`empty.ready`:`empty.notReady`)}),!t&&e.own.value&&g(P,{primary:!0,onClick:()=>{fd(),e.go(`ready`)
},children:q(`own.go`)})]})})}
function e6({desk:e,session:t}){let{value:n}=e.visits.reading
,r=n?.problem.value
,i=e.lists.entryOf(t)
,a=i?.readable===!1
,o=r?.code===`session_erased`?`erased`:`gone`
,s=i?A(i.nick,t):Q(`conversation`)
;return g(`section`,{class:`sheet wide`,"aria-label":s,children:[g(`header`,{children:[g(f_,{desk:e}),g(`h2`,{class:`cut`,dir:`auto`,children:s})]}),g(`div`,{class:`empty`,children:[g(`p`,{role:`status`,children:Q(a?`unreadable`:r||!n?o:`loading`)}),a&&g(P,{primary:!0,disabled:e.pulling.value.has(t),onClick:()=>void e.pull(t),children:Q(`take`)})]})]})}
var t6=()=>g(`svg`,{class:`kelp`,viewBox:`0 0 320 190`,width:`320`,height:`190`,"aria-hidden":`true`,children:[g(`path`,{class:`sea`,d:`M20 20c20 0 20 5 40 5s20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5`}),g(`path`,{class:`leaf`,d:`M159 121Q154 110 142 105Q148 117 159 121zM161 109Q172 109 182 98Q168 99 161 109zM163 96Q158 85 145 79Q151 92 163 96zM165 82Q177 81 186 70Q172 72 165 82zM165 67Q159 57 146 53Q154 65 165 67zM164 51Q175 48 182 35Q169 40 164 51zM161 33Q163 22 155 11Q154 25 161 33zM135 127Q126 122 116 127Q126 132 135 127zM125 111Q133 105 134 93Q125 100 125 111zM118 93Q111 85 99 85Q107 94 118 93zM115 73Q126 72 131 61Q120 64 115 73zM117 53Q124 45 121 34Q114 43 117 53zM186 128Q188 119 180 110Q178 122 186 128zM194 114Q204 117 214 109Q202 107 194 114zM199 97Q196 87 185 82Q189 94 199 97zM201 79Q211 78 216 67Q205 70 201 79zM198 60Q202 51 195 42Q192 53 198 60z`}),g(`path`,{class:`rock`,d:`M108 186c-3-15 18-26 50-26 34 0 57 10 54 26z`}),g(`path`,{class:`stem`,d:`M160 150C150 118 176 86 160 30M160 150C128 128 108 92 118 50M160 150C196 130 206 96 198 58`}),g(`path`,{class:`stem`,d:`M160 150C156 160 136 156 126 172M160 150C160 162 148 162 145 178M160 150C164 160 184 156 194 172M160 150C160 162 172 162 175 178M160 150C161 162 159 168 160 180`})]})
,n6=5e3
,r6=Y(!1)
,i6=L(()=>!E.value||r6.value||$.value===`open`||$.value===`all`)
;function a6(e){e.state.peek()===`connected`&&e.send({op:`follow`,what:`board`,parts:i6.peek()?[`queues`,`waiting`,`open`]:[`queues`]})
}
var o6
;async function s6(){let{services:e,revision:t}=z.peek()??{}
;if(!e?.some(et)||t&&t===o6)return;let n=await D(`GET /v1/workbins`,{query:E.peek()?{agents:`none`}:{}}).catch(()=>null)
;n&&([li.value,o6]=[n.workbins,t])
}
async function c6({socket:e,lists:t,board:n}){let r=E.peek()&&n.peek()!==null
;r&&(a6(e),await f(Math.random()*n6),e.state.peek()!==`connected`)||(await le(),r||a6(e),await s6(),t.refresh(r?[0]:void 0))
}
var l6=50
,u6=({session:e},t)=>({path:{session:e},body:{id:N(),...t}})
,d6=async e=>(await w(`POST /v1/sessions/{session}/pull`,u6(e,e.agent?{from:e.agent}:{})),Q(`done.taken`))
;async function f6({session:e,status:t,agent:n,readable:r}){if(!r||t===`follow_up`)return;let i=await D(`GET /v1/inbox/{session}`,{path:{session:e}})
;if((i.status===`active`||i.inbox&&i.agent)&&i.agent!==n)throw new p6(Q(`failed.taken`,{name:F(Z(i.agent??``))}));if(t===`parked`&&(i.status===`waiting`||i.status===`open`))throw new p6(Q(`failed.woken`))}
var p6=class extends Error{}
;async function m6(e,t,n){let r=n?{due:new Date(mr.now()+n).toISOString()}:null
,i=e.status===`parked`?await ob(e):r
;if(!i)return!1;try{return await w(`POST /v1/sessions/{session}/park`,u6(e,{...i,workbin:`agent:${t}`})),!0}catch(t){if(t instanceof na&&(t.code===`not_async`||e.inbox&&t.code===`no_target`))return!1;throw t}}
var h6=({target:e,label:t},n)=>async r=>{let i=F(t)
;await f6(r);
let a=!r.inbox||r.status===`parked`
;return`agent`in e&&a&&await m6(r,e.agent,n)?Q(r.inbox?`done.assigned`:`done.moved`,{name:i}):(await w(`POST /v1/sessions/{session}/transfer`,u6(r,e)),Q(`agent`in e?r.inbox?`done.assigned`:`done.offered`:`done.transferred`,{name:i}))}
,g6=e=>async t=>(await w(`POST /v1/sessions/{session}/tags`,u6(t,{add:[e]})),Q(`done.tagged`,{name:C(e)}))
;async function _6(e,t){let{seq:n}=await ab(e)
,r={path:{session:e.session},query:{from:Math.max(0,n-l6)}}
,{events:i}=await D(`GET /v1/sessions/{session}/events`,r)
;return(i.find(({at:e})=>Date.parse(e)>t)?.seq??n+1)-1}
async function eb(e,t,n){await f6(e);
let[r,i]=[!!e.inbox,e.seq||await _6(e,t)]
;return await w(`POST /v1/sessions/{session}/conclude`,u6(e,{...n,after:i,...r&&{undoable:r}})),r}
var tb=e=>async(t,n)=>t.status===`follow_up`?(await w(`POST /v1/follow-ups/{session}/dismiss`,{path:{session:t.session}}),Q(`done.dismissed`)):await eb(t,n,e?{disposition:e}:{})?{text:Q(`done.closed`)}:Q((await ab(t).catch(()=>null))?.state===`online`?`done.left`:`done.closed`)
,nb=async(e,t)=>e.status===`follow_up`?tb(``)(e,t):await eb(e,t,{spam:!0})?{text:Q(`done.spam`)}:Q(`done.spam`)
,rb=async e=>{try{await w(`POST /v1/sessions/{session}/pull`,u6(e,{}))
}catch(t){if(!(t instanceof na&&t.code===`already_closed`))throw t;let n={path:{session:e.session},header:{"Idempotency-Key":N()},body:{}}
,{session:r}=await w(`POST /v1/records/{session}/reopen`,n)
,i=e.agent?{agent:e.agent}:e.queue&&{queue:e.queue}
;i&&e.agent!==er.peek()?.agent&&await w(`POST /v1/sessions/{session}/transfer`,u6({...e,session:r},i))
}return Q(`done.undone`)}
,ib=e=>async({session:t,seq:n},r)=>e({...await D(`GET /v1/inbox/{session}`,{path:{session:t}}),seq:n},r)
,ab=({session:e})=>D(`GET /v1/sessions/{session}`,{path:{session:e}})
;async function ob(e){let{seq:t}=await ab(e)
,{parked:n}=await D(`GET /v1/records/{session}`,{path:{session:e.session}})
;return n&&Date.parse(n.due)>mr.now()?{after:t,due:n.due,on_due:n.on_due}:null}
function sb(e){let{code:t}=e
;return t===`unread_messages`?Q(`failed.unread`):t===`not_assigned`||t===`not_in_session`?Q(`failed.notYours`):t===`session_closed`||t===`session_stopped`?Q(`failed.ended`):t===`no_target`?Q(`failed.target`):V(e)}
var cb=4
,lb=class{constructor(e){this.selected=Y([]),this.results=Y([]),this.total=Y(0),this.running=Promise.resolve(),this.selectedAt=0,this.seen=new Map,this.rows=e
}
get isRunning(){return this.results.value.length<this.total.value}
clear(){this.selected.value=[],this.isRunning||(this.total.value=0)
}
select(e,t){let[n,r]=[new Set(e),new Set(this.selected.value)]
;r.size===0&&(this.selectedAt=mr.now(),this.seen.clear());
for(let{session:e,seq:t}
of this.rows())n.has(e)&&!r.has(e)&&this.seen.set(e,t);
let i=this.selected.value.filter(e=>!n.has(e))
;this.selected.value=t?[...i,...e]:i
}
run(e,t,n=1){this.results.value=[],this.total.value=e.length;
let r=e.map(e=>({...e,seq:this.seen.get(e.session)??e.seq})).values()
,{selectedAt:i}=this
;return this.seen.clear(),this.selectedAt=mr.now(),this.running=Promise.all(Array.from({length:n},()=>this.runEach(r,e=>t(e,i)))),this.running}
async undo(){this.total.value=Math.min(this.total.value,this.results.value.length+1),await this.running;
let e=this.results.value.filter(({isUndoable:e})=>e).map(({entry:e})=>e)
;e.length>0&&await this.run(e.reverse(),rb,cb)
}
async runEach(e,t){for(let n
 of e){if(!this.isRunning)return;let e=await t(n).then(e=>typeof e==`string`?{entry:n,isDone:!0,text:e}:{entry:n,isDone:!0,...e,isUndoable:!0},e=>({entry:n,isDone:!1,text:e instanceof p6?e.message:dt(e,sb)}))
;this.results.value=[...this.results.value,e],e.isDone&&this.select([n.session],!1)
}}
}
;function ub(e,t){if(e.awaitsUploads.peek())return;let n=t=>e.facts.value.phase===`open`&&e.model.outbox.value.some(({frame:e,state:n})=>e.op===`send`&&n===t)
,r=()=>n(`refused`)||!!e.model.files?.uploads.value.some(({error:e})=>e)
,i=()=>!r()&&(e.isSending.value||n(`sending`)||!!e.draft(`uploads`).value||!!e.model.files?.uploads.value.length)
,a=()=>{r()?e.trouble.value=q(`finish.fileFailed`):t()
}
;if(!ht(i)){ht(a);
return}let o=q(`finish.uploading`)
;e.trouble.value=o,e.awaitsUploads.value=!0;
let s=j(()=>{i()||queueMicrotask(()=>{s(),e.awaitsUploads.value&&(e.awaitsUploads.value=!1,[o,``].includes(e.trouble.value)&&(e.trouble.value=``,a()))
})
})
}
var db=30
,fb=3e3
,pb=5
,mb=[`created`,`message`,`message_edited`,`message_deleted`,`attachment_pending`,`attachment_failed`,`delivery_recorded`,`delivery_status`,`resend_requested`,`queued`,`assigned`,`left`]
,hb=class{constructor(e){this.since=Y(null),this.isOutdated=!1,this.isReading=!1,this.read=e
}
async refresh(){if(this.isOutdated=!0,!this.isReading){this.isReading=!0;
for(let e=0
;this.isOutdated&&e<=pb;){await new Promise(t=>setTimeout(t,e?fb:db)),this.isOutdated=!1;
try{this.since.value=await this.read(),e=0
}catch{this.isOutdated=!0,e+=1
}}this.isReading=!1
}}
}
,gb=async e=>(await D(`GET /v1/sessions/{session}`,{path:{session:e}})).waiting_since??null
,_b=[`inbox_changed`,`completing`,`completion_canceled`,`closed`,`parked`,`tags_changed`,`transferred`]
,e8=class{constructor(e,t,n){this.fresh=Y(void 0),this.past=Y(null),this.dialog=Y(null),this.trouble=Y(``),this.isSending=Y(!1),this.awaitsUploads=Y(!1),this.pinned=Y(0),this.reportedSeen=0,this.seen=Y(0),this.next=dl,this.session=e,this.store=t.store,this.agent=t.agent,this.source=Y(n),this.to=Y(this.draft(`to`).value?`staff`:`all`),this.to.subscribe(e=>this.draft(`to`).value=e===`staff`?e:``),this.desk=t;
let r=mr.now()
,i=()=>n!==`record`&&!this.next.inbox&&!this.next.isClosed
,a=new hb(async()=>i()&&(t.conversations?.peek().has(e)??!0)?(t.waitingSince??gb)(e):null)
,o=o=>{n!==`record`&&Date.parse(o.at)>=r&&(_b.includes(o.type)&&t.lists?.refresh(),this.next.phase===`open`||this.next.phase===`wrap-up`)&&(this.source.value=`own`),o.type===`linked`&&o.relation===`merged_from`&&function(e,t,n){for(let r
 of[`all`,`staff`]){let[i,a]=[new i0(e.store,`session.${t}.draft`,r),e.written(r)]
;if(!i.parts.some(Boolean))continue;let o=n0(a.cc(n),i.cc({}))
;i.quote.value=``,a.restore(i.parts),r===`all`&&a.change({cc:o}),i.clear()
}}(this,o.linked_session,this.next.data),o.type===`created`&&o.reopens&&n!==`record`&&function(e,t){let n=`session.${t}.draft`
,r=t=>e.store.get(`${n}.${t}`)
;if(!(r(`all`)||r(`files.all`))||r(`attempt`))return;let i=new i0(e.store,n)
;i.quote.value=``,e.written(`all`).restore(i.parts),i.clear()
}(this,o.reopens),_i(o)&&t.rechecks?.soon(e);
let s=o.type===`message_redacted`&&o.field?this.model.eventList:[o]
;this.next=s.reduce((e,n)=>function(e,t,n){switch(t.type){case`created`:{let{service:e,channel:r=``,contact:i={},data:a={},identity:o=``,unit:s=``,thread:c=``}=t
,l=(t.by_staff??a[`system.started_by`])===n
;return{...dl,service:e,channel:r,unit:s,thread:c,contact:i,data:a,identity:o,isOwnStart:l}}case`joined`:return ru(e,t.party,n);case`left`:return iu(e,t,n);case`away`:case`back`:return{...e,here:cu(e.here,t.party,{away:t.type===`away`})};case`message`:return au(e,t);case`notice`:return su(e,t);case`attachment_pending`:return au(e,{...t,type:`message`,text:t.name??``});case`message_edited`:return _l(e,t.of,t.text,t.seq);case`message_deleted`:return _l(e,t.of,``);case`message_redacted`:return t.field?e:eu(e,t);case`reaction`:return t.emoji?{...e,last:{seq:t.seq,text:t.emoji,at:t.at,by:t.by??0}}:e;case`data`:return{...e,data:lu(e.data,t.set,t.removed)};case`delivery_target_added`:return t.kind===`email`?{...e,email:{target:t.target,address:t.address??``}}:e;case`delivery_target_removed`:return t.target===e.email?.target?{...e,email:null}:e;case`note`:return t.mentions?.includes(n)?{...e,mention:t.seq,wasMentioned:!0}:e;case`transferred`:return e.inbox&&`step`in t.to?gl({...e,inbox:null,parked:null},t.at):e;case`idle_alert`:return{...e,closesAt:t.closes_at};case`queued`:return{...e,queue:t.queue};case`assigned`:return tu(e,t,n);case`disposition`:return{...e,disposition:t.code};case`closed`:{let t=e.phase===`open`?`wrap-up`:e.phase
;return{...e,isClosed:!0,phase:t,since:null,closesAt:null,parked:null,overdue:null,completing:null}}case`concluded`:{let r=t.agent===e.assigned?{...e,assigned:``}:e
;return t.agent===n?gl(r,t.at):r}case`stopped`:return gl(e,t.at);case`identified`:case`consult_requested`:case`consult_offered`:case`consult_offer_ended`:case`consult_accepted`:case`consult_ended`:case`parked`:case`unparked`:case`inbox_changed`:case`seen`:case`completing`:case`completion_canceled`:case`linked`:case`rule_applied`:case`action`:case`tags_changed`:case`follow_up_resolved`:case`reply_deadline_missed`:return nu(e,t,n);default:return t.type,e}}(e,n,t.agent),this.next),i()&&(o.type===`notice`?o.kind===`file`||o.kind===`url`:mb.includes(o.type))&&a.refresh()
}
;this.model=n===`record`?ec(e,{onEvent:o}):t.socket.open(e,{serverStarts:n===`assigned`,onEvent:o});
let s=L(()=>this.model.events.value.length?this.next:dl)
;this.facts=L(()=>n===`record`?{...s.value,phase:`reading`,isClosed:!0}:function(e,t){if(e.invitedAs===`consult`)return e;let n=e.inbox?e.inbox.waiting_since??null:t
;return{...e,since:e.isClosed||e.parked||!hl(e)?null:n}}(function(e,t){return e.inbox?{...e,phase:e.isClosed||e.completing?`done`:`open`,audience:`all`,invitedAs:null}:t&&(e.phase===`taking`||e.phase===`done`)?{...e,phase:`reading`}:e}(s.value,this.source.value===`visit`),a.since.value)),j(()=>{if(this.facts.value.phase===`done`)for(let e
 of[`finish`,`result`,`park`])this.draft(e).value=``
}),L(()=>!!this.facts.value.inbox&&this.facts.value.mention).subscribe(e=>{e&&!this.draft(`all`).peek()&&(this.to.value=`staff`)
}),function(e){e.draft(`attempt`).value&&e.written(`all`).keyOf()&&(e.trouble.value=J(`unconfirmed`)),p1(e,u1(e));
for(let t
 of[e.model.events,e.isSending])t.subscribe(()=>l0(e));
j(()=>function(e){let t=e.written(`ahead`)
;if(!t.parts.some(Boolean)||e.isSending.value)return;let n=e.written(`all`)
;n.keyOf()||n.append(t)
}(e))
}(this),this.unread=L(()=>this.news().length)
}
get name(){let{nick:e,contact:t}=this.facts.value
;return A(sn(e)||t.name,this.session)}
get isHeld(){let{inbox:e,phase:t}=this.facts.value
;return!e&&t!==`reading`}
get through(){let{value:e}=this.facts
;return hl(e)&&(!e.inbox||e.inbox.assignee===this.agent)?this.session:``}
get hasPendingWrites(){return this.isSending.value||this.draft(`sent`).value||this.draft(`uploads`).value?!0:this.model.outbox.value.some(({frame:e})=>e.kind!==`read`)||!!this.model.files?.uploads.value.length}
draft(e){return pr(this.store,`session.${this.session}.draft.${e}`)}
written(e){return new i0(this.store,`session.${this.session}.draft`,e)}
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
get hasModel(){return cn(this.facts.value.service)?.assist_model===!0}
get canPark(){let{value:e}=this.facts
,t=cn(e.service)
;return fl(e)&&!!(e.inbox||t?.async||t?.leave_message&&e.data[`system.deferred`])}
park(e={}){this.request({op:`park`,after:this.lastShown,...e})
}
complete({after:e=this.lastShown,with_reply:t,...n}={}){ub(this,()=>{let r=this.facts.peek().inbox&&{undoable:!0,...t&&{with_reply:t}}
;this.request({op:`conclude`,after:e,...r,...n})
})
}
close(){let e=this.lastShown
;ub(this,()=>this.request({op:`close`,after:e}))
}
async readLateEvents(){for(let e
 of await nc(this.session))e.seq>this.lastShown&&this.model.receive({event:e});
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
;return!(e?.unread&&e.assignee===this.agent&&!n||t)||r<=this.reportedSeen?!1:(await D(`POST /v1/sessions/{session}/seen`,{path:{session:this.session},body:{id:N(),after:r}}),this.reportedSeen=r,!0)}
open(){this.fresh.value=this.news().at(-1)
}
news(){let{customer:e,read:t,consults:n}=this.facts.value
,r=Math.max(t,this.seen.value)
,{value:i}=this.model.events
,a=[]
;for(let t=i.length-1
;t>=0;--t){let o=i[t]
;if(!o||o.seq<=r)break;let s=n.some(({consult:e})=>e<o.seq)&&o.audience===`staff`
;(o.type===`attachment_pending`||gs(o)!==null&&!(`attachment`in o))&&(o.by===e||s&&!this.model.isMine(o.by))&&a.push(o.seq)
}return a}
}
,t8=[200,1500]
,n8=3e4
,r8=class{constructor(e){this.mine=new l4([{view:`mine`}]),this.assigned=L(()=>this.mine.entries.value.filter(e=>!this.desk.isActive(e.session)&&(e.mentioned||!pm(e)))),this.unread=L(()=>this.assigned.value.filter(e=>mm(e,this.desk.agent))),this.liveRows=Y([]),this.viewRows=Y([]),this.listed=L(()=>{let e=new Set(this.liveRows.value.map(({session:e})=>e))
;return[...this.liveRows.value,...this.viewRows.value.filter(({session:t})=>!e.has(t))]}),this.readRest=async()=>{},this.revision=Y(0),this.refreshes=[],this.chosenRow=0,this.desk=e
}
start(){let e=i4(()=>void this.mine.load(),n8)
,t=this.desk.chosen.subscribe(e=>{let t=this.listed.peek().findIndex(({session:t})=>t===e)
;this.chosenRow=Math.max(0,t)
})
;return()=>{e(),t();
for(let e
 of this.refreshes)clearTimeout(e);
this.mine.cancel()
}}
refresh(e=t8){if(this.desk.only)return;for(let e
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
,i8=2e3
,a8=class{constructor(){this.all=Y([]),this.told=new Set
}
add(e){this.told.add(e.reservation);
let t=this.all.value.find(({reservation:t})=>t===e.reservation)
,n=[...this.without(e.reservation),{...e,heard:t?.heard??mr.now()}]
;this.all.value=n.sort((e,t)=>Date.parse(e.deadline)-Date.parse(t.deadline)),setTimeout(()=>this.end(e.reservation),Date.parse(e.deadline)-mr.now()+i8)
}
end(e){this.all.value.some(t=>t.reservation===e)&&(this.all.value=this.without(e))
}
proveAgain(){this.told=new Set,setTimeout(()=>{this.all.value=this.all.value.filter(({reservation:e})=>this.told.has(e))
},i8)
}
without(e){return this.all.value.filter(t=>t.reservation!==e)}
}
,o8=300
,s8=500
,c8=20
,l8=6e4
,u8=6e5
;async function d8(e){let t={session:e.session}
;try{for(let n=0
,r=0
;n<c8;n+=1){let{events:n,more:i,next:a}=await D(`GET /v1/sessions/{session}/events`,{path:t,query:{from:r,limit:s8,wait:0}})
;if(e instanceof se&&e.showStored(n.filter(e=>`masked`in e)),!i)break;r=a
}return!1}catch(e){return at(e)}}
var f8=class{constructor(e){this.allAt=Date.now(),this.desk=e
}
start(){let e=this.watchChosenRow()
,t=i4(()=>{this.allFinished(),ts()
},u8)
;return()=>{e(),t()
}}
watchChosenRow(){let{desk:e}=this
,t
;return j(()=>{let[n,r]=[t,e.current.value]
;if(!((t=r?e.lists.entryOf(r.session)?.session:void 0)||!r||r.session!==n||!r.facts.peek().isClosed))for(let e
 of[0,fa])setTimeout(()=>void s(r.session),e)
})}
async now(e){let t=this.desk.conversations.peek().get(e)
;t&&t.source.peek()!==`record`&&!hl(t.facts.peek())&&await d8(t.model)&&H(e)
}
soon(e){setTimeout(()=>void this.now(e),fa)
}
allFinished(){if(Date.now()-this.allAt<l8)return;this.allAt=Date.now();
for(let e
 of this.desk.order.peek().finished)this.now(e);
let e=this.desk.current.peek()
;e?.source.peek()===`record`?this.desk.visits.load():e&&!e.isHeld&&e.facts.peek().isClosed&&this.now(e.session)
}
}
,p8=6048e5
,m8=3e4
,h8=3e3
,g8=class{constructor(e){this.reading=Y(null),this.released=new Set,this.idle=new Set,this.desk=e
}
start(){let{desk:e}=this
;for(let t
 of e.store.keys(`session.`)){let[,n,r,i]=t.split(`.`)
;n&&(r===`out`||i===`uploads`)&&e.open(n,`visit`)
}let t=setInterval(()=>this.releaseIdle(),h8)
,n=e.chosen.subscribe(()=>this.load())
;return()=>{clearInterval(t),n(),this.reading.peek()?.cancel()
}}
load(){let{desk:e}=this
,t=e.chosen.peek()??``
,n=e.conversations.peek().get(t)?.source.peek()
,r=t&&(n?n===`record`:e.lists.entryOf(t)?.readable!==!1)
;this.reading.peek()?.cancel(),this.reading.value=r?new ut(()=>this.read(t)):null,this.reading.peek()?.load()
}
async read(e){let{desk:t}=this
,n=await D(`GET /v1/inbox/{session}`,{path:{session:e}}).catch(t=>{if(t instanceof na&&t.retryable)throw t;at(t)&&H(e)
})
;t.chosen.peek()!==e||t.only&&!n?.inbox||(n&&n.status!==`closed`&&n.status!==`follow_up`?t.open(e,`visit`):this.showRecord(e,await nc(e)))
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
,_8=10
,ex=3e3
,tx=class{constructor(e,t=null){this.conversations=Y(new Map),this.own=Y(null),this.wanted=Y(null),this.board=Y(null),this.trouble=Y(``),this.chosen=L(()=>this.only??u.value.open?.toLowerCase()??null),this.current=L(()=>$.value===`contacts`?null:this.conversations.value.get(this.chosen.value??``)??null),this.held=L(()=>[...this.conversations.value.values()].filter(({isHeld:e})=>e)),this.offered=new a8,this.offers=this.offered.all,this.lists=new r8(this),this.bulk=new lb(()=>this.lists.listed.peek()),this.visits=new g8(this),this.newMessage=Y(null),this.pulling=Y(new Set),this.since=Date.now(),this.rechecks=new f8(this),this.ends=[],this.chosenFrom=!1,this.only=t,this.agent=e.agent,this.store=new _r(`localStorage`,`holdfast.desk.${e.agent}.`),this.tab=new _r(`sessionStorage`,`holdfast.desk.${e.agent}.`),this.socket=new _e(e,{store:this.store,onFrame:e=>this.receive(e),onConnect:()=>this.onConnect()}),this.order=function(e){let t
;return L(()=>{let n=e()
;return t=t&&u4.every(e=>String(n[e])===String(t?.[e]))&&t?t:n})}(()=>function(e){let t=t=>e.filter(({facts:e})=>d4(e)===t).sort((e,n)=>f4[t](e.facts,n.facts)).map(({session:e})=>e)
;return{waiting:t(`waiting`),answered:t(`answered`),filing:t(`filing`),finished:t(`finished`)}}(this.held.value.map(({session:e,facts:t})=>({session:e,facts:t.value}))));
for(let e
 of this.tab.get(`finished`)??[])this.open(e,`own`);
this.ends.push(j(()=>this.keepFinished(this.order.value.finished)),function(e){return j(()=>{let{value:t}=e.current
;if(!t||!uu.value||e.socket.state.value!==`connected`)return;t.model.events.value;
let n=setTimeout(async()=>{t.look(),await t.markSeen().catch(()=>!1)&&e.lists.refresh()
},o8)
;return()=>clearTimeout(n)})}(this),S(e=>this.closeErased(e)),uu.subscribe(e=>void(e&&this.rechecks.allFinished())),j(()=>{uu.value&&ht(()=>this.current.value?.unread.value&&this.current.value.open())
}))
}
start(){this.ends.push(this.visits.start(),this.rechecks.start(),(e=>i6.subscribe(()=>a6(e)))(this.socket)),this.socket.start(),this.only||this.ends.push(this.lists.start()),this.ends.push(this.chosen.subscribe(e=>void(e&&le()))),function(e,t){setTimeout(()=>{let n=e.get(`seen`)??{}
,r=Date.now()
;for(let e
 of t())n[e]=r;
for(let t
 of e.keys(`session.`)){let i=t.split(`.`)[1]??``
;n[i]??=r,r-n[i]>p8&&e.remove(t)
}let i=new Set(e.keys(`session.`).map(e=>e.split(`.`)[1]))
;e.set(`seen`,Object.fromEntries(Object.entries(n).filter(([e])=>i.has(e)))),fr()
},m8)
}(this.store,()=>this.conversations.value.keys())
}
stop(){for(let e
 of this.ends)e();
this.socket.stop()
}
time(){return mr.now()}
get isSettled(){return Date.now()-this.since>ex}
get isServing(){let{value:e}=this.own
;return e?.state!==`not_ready`||e.busy>0||this.wanted.value===`ready`}
get wantsToWrite(){return this.chosenFrom!==!1&&(this.chosenFrom===fu||document.activeElement===document.body)}
choose(e,t=!0){this.chosenFrom=t&&!lp()&&fu;
let n=this.current.peek()
;ci(()=>{let n={open:e??``,...t&&{item:``},...t&&$.peek()===`contacts`&&{view:``}}
;this.only||M(n,{step:t&&e!==this.chosen.peek()}),this.current.value?.open()
}),n&&n.session!==e&&this.closeIfParked(n),e&&t&&this.rechecks.now(e)
}
isActive(e){let t=this.conversations.value.get(e)
;return!!t?.isHeld&&hl(t.facts.value)}
async pull(e,t){if(this.pulling.value.has(e))return;this.pulling.value=new Set(this.pulling.value).add(e);
let n=this.chosen.peek()
;try{await w(`POST /v1/sessions/{session}/pull`,{path:{session:e},body:{id:N(),...t&&{from:t}}}),this.showAssigned(e,n)
}catch(e){this.trouble.value=dt(e)
}finally{this.pulling.value=new Set([...this.pulling.value].filter(t=>t!==e)),this.lists.refresh()
}}
showAssigned(e,t=this.chosen.peek()){this.open(e,`own`),t===this.chosen.peek()&&this.choose(e),this.lists.refresh()
}
chooseLiveChat(e=u4.flatMap(e=>this.order.value[e])[0]){e&&!this.chosen.value&&$.value===`mine`&&!lp()&&this.choose(e,!1)
}
accept({reservation:e,session:t}){this.offered.end(e);
let{model:n}=this.open(t,`assigned`)
;this.choose(t),n.thread.post({op:`accept`,reservation:e,id:`accept-${e}`})
}
decline({reservation:e,session:t}){this.socket.send({op:`decline`,session:t,reservation:e,id:`decline-${e}`})&&this.offered.end(e)
}
async go(e,t=``){let n={id:N(),state:e,...t?{reason:t}:{}}
;this.wanted.value=e;
try{await w(`POST /v1/agents/me/state`,{body:n})
}catch(e){e instanceof na&&(this.trouble.value=V(e.details))
}finally{this.wanted.value=null
}}
close(e,t=!1){let n=new Map(this.conversations.value)
;n.get(e)?.source.peek()===`record`&&n.get(e)?.model.dispose(),n.delete(e),ci(()=>{this.conversations.value=n,this.chosen.value!==e||t||(this.choose(null,!1),this.chooseLiveChat())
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
let r=new e8(e,this,t)
;return this.conversations.value=new Map(this.conversations.value).set(e,r),t===`assigned`&&this.watchRefusal(r),r}
watchRefusal({session:e,model:t}){let n=j(()=>{let r=t.outbox.value.find(({frame:e,state:t})=>e.op===`accept`&&t===`refused`)
;(t.events.value.length!==0||r)&&queueMicrotask(()=>{n(),r&&(this.trouble.value=V(r.refusal??{}),t.withdraw(r),t.events.value.length===0&&this.close(e))
})
})
}
onConnect(){this.since=Date.now(),this.offered.proveAgain(),c6(this);
let e=new Set(this.conversations.value.keys())
;setTimeout(()=>this.settle(e),ex)
}
settle(e){if(this.socket.state.value===`connected`){for(let{session:t,model:n}
of this.held.value)e.has(t)&&n.thread.seq===0&&n.thread.outbox.length===0&&this.close(t);
this.chooseLiveChat()
}}
receive(e){if((e.alert||e.agent&&e.agent.busy!==this.own.value?.busy)&&this.lists.refresh(),e.offer)this.offered.add(e.offer);
else if(e.offer_ended)this.offered.end(e.offer_ended.reservation);
else if(e.agent)this.own.value=e.agent;
else if(e.board){let t=this.board
,n=e.board
,r=new Set([...z.peek()?.queues??[],...t.peek()?.queues??[]].map(({queue:e})=>e))
;n.queues.some(({queue:e})=>!r.has(e))&&le(),t.value=n
}else if(e.event&&e.session){if(this.visits.released.has(e.session)&&e.event.seq>1)return;let t=this.open(e.session,`assigned`)
;this.chooseLiveChat(e.session),t.model.receive(e)
}}
keepFinished(e){this.tab.set(`finished`,e.slice(0,_8));
for(let t
 of e.slice(_8))t!==this.chosen.peek()&&queueMicrotask(()=>this.close(t))
}
}
;function nx(){let e=er.value?.agent
,{value:t}=h2
,n=ei(()=>er.value?new tx(er.value,t):null,[e,t])
;return G(()=>{if(!n)return;n.start(),!t&&or.get(`push`)&&I(async()=>{let{resumePush:e}=await import(`./preferences-push.js`)
;return{resumePush:e}},__vite__mapDeps([46,42,1,2]),import.meta.url).then(({resumePush:e})=>e());
let e=t?void 0:function(e){let t=new sd(e.agent)
,n=new Map
,r=new AbortController
;for(let e
 of[`pointerdown`,`keydown`])window.addEventListener(e,ed,{signal:r.signal});
let i=n=>{let r=(Date.parse(n.deadline)-e.time())/1e3
,i=t.isFirst?function(e,t){ed();
let n=_u?.currentTime??0
,r=[]
;for(let i=0
;i<Math.min(Math.max(e,1),mu);i+=pu)for(let[e,a]
of hu)r.push(td(n+i+a,e,t));
return()=>{for(let e
 of r)e?.stop()
}}(r,ud[dd.peek()]):()=>{}
,a=t.isFirst&&!t.isLookedAt?rd(ll(n,`notify.offer`),{body:n.service??n.queue,tag:n.reservation}):null
;return()=>{i(),a?.close()
}}
,a=j(()=>{let t=e.offers.value
;for(let e
 of t)n.has(e.reservation)||n.set(e.reservation,i(e));
for(let[e,r]
of n)t.some(t=>t.reservation===e)||(r(),n.delete(e))
})
,o=L(()=>e.held.value.filter(t=>!uu.value||t!==e.current.value).reduce((e,t)=>e+t.unread.value,e.lists.unread.value.length))
,s=o.peek()
,c=0
,l=j(()=>{let n=o.value
;n>s&&e.isSettled&&t.isFirst&&Date.now()-c>cd&&(c=Date.now(),nd(ud[dd.peek()])),s=n
})
,u=function(e,t){let n=new Map
,r=r=>{for(let[e,{note:t}]
of n)r.some(t=>t.session===e)||(t?.close(),n.delete(e));
let i=e.isSettled&&t.isFirst&&!t.isLookedAt
;for(let{session:e,name:t,count:a,open:o}
of r){let r=n.get(e)
,s=i&&a>(r?.count??0)?rd(q(`notify.reply`,{name:F(t)}),{tag:e},o):r?.note
;n.set(e,{count:a,note:s})
}}
,i=j(()=>{let t=function(e){return[...e.held.value.filter(({unread:t,session:n})=>t.value>0&&e.isActive(n)).map(({session:t,name:n,unread:r})=>({session:t,name:n,count:r.value,open:()=>e.choose(t)})),...e.lists.unread.value.map(t=>({session:t.session,name:A(t.nick,t.session),count:1,open:()=>e.choose(t.session)}))]}(e)
;ht(()=>r(t))
})
;return()=>{i(),r([])
}}(e,t)
,d=L(()=>e.held.value.filter(({facts:e})=>ml(e.value)).length)
,f=d.peek()
,p=j(()=>{d.value>f&&e.isSettled&&t.isFirst&&nd(ud[dd.peek()]),f=d.value
})
,m=j(()=>{let[t]=e.offers.value
;if(t)return od(`rings`,ll(t,`title.offer`));let n=o.value
;od(n?`unread`:`calm`,n?q(`title.unread`,{count:n}):q(`title.calm`))
})
;return()=>{for(let e
 of[a,l,u,p,m,...n.values()])e();
r.abort(),t.stop()
}}(n)
;return()=>{e?.(),n.stop()
}},[n]),n?t?g(g2,{desk:n,session:t},t):g(rx,{desk:n},e):g(ie,{})}
function rx({desk:e}){let t=U(null)
,n=U(!1)
,r=U(null)
,i=U(!1)
,{value:a}=e.current
,{value:o}=e.chosen
,s=$.value===`contacts`
,c=O(()=>$.value===`all`&&!!u.value.item).value
,l=!o&&!c&&!s
,d=ei(()=>({showCommands:()=>t.value=t.value?null:r2(e,d),showKeys:()=>n.value=!0,showPerson:e=>i.value=e??!i.value}),[e])
,f=O(()=>E.value&&!!e.board.value?.waiting.length).value
;ae(()=>{r6.value=t.value!==null
}),G(()=>{f&&t.peek()&&(t.value=r2(e,d))
},[f]),G(()=>{let t=t=>{let n=t.target
,r=n.matches(`input, textarea, select, [contenteditable]`)
,a=t.defaultPrevented||t.isComposing?null:sl(t)
;if(!a||a.name===`keys`&&r)return;let o=document.querySelector(`dialog[open], :popover-open`)!==null
,s=a.name===`finish`&&n.closest(`form.conclude`)
;(!o||a.name===`commands`||s)&&(a.name===`write`&&(i.value=!1),a2(a,e,d)&&t.preventDefault())
}
;return window.addEventListener(`keydown`,t),()=>window.removeEventListener(`keydown`,t)},[e]);
let p=W(null)
;return ii(()=>{i.value=!1,!o&&document.activeElement===document.body&&p.current?.focus(),p.current=document.querySelector(`.line[data-session="${CSS.escape(o??``)}"]`),p.current?.scrollIntoView({block:`nearest`})
},[o]),G(()=>{ga.peek()&&o&&(e.visits.load(),e.lists.refresh(),e.rechecks.now(o))
},[ga.value]),g(oi,{page:s?`contacts`:`inbox`,socket:e.socket,status:g(g3,{desk:e}),isServing:e.isServing,onKeys:d.showKeys,class:s||l?`desk`:`desk full-width`,children:[g(`main`,{class:l?`shows-list`:``,children:[g(d3,{desk:e,onCommands:d.showCommands}),c?g(tp,{}):s?g(ip,{opened:r}):a?g(`div`,{class:`panel`,"data-phase":a.facts.value.phase,"data-session":a.session,children:[g(cy,{desk:e,one:a,onPerson:()=>d.showPerson()}),g(p2,{desk:e,one:a,isOpen:i.value,onClose:()=>i.value=!1})]},a.session):o?g(e6,{desk:e,session:o}):g(_3,{desk:e}),g(s2,{desk:e})]}),t.value&&g(uf,{all:t.value,customer:a?.name??``,onContact:e=>{e.contact_id===a?.facts.value.link?.contact_id?d.showPerson(!0):r.value=e
},onClose:()=>t.value=null}),r.value&&g(gc,{summary:r.value,conversation:a&&e.isActive(a.session)?{session:a.session,name:a.name}:void 0,actions:g(ro,{recipient:{name:r.value.names[0]??``,identifiers:r.value.identifiers},onOpen:t=>{r.value=null,e.newMessage.value=t
}}),onOpen:({session:t})=>{r.value=null,e.choose(t)
},onClose:()=>r.value=null}),e.newMessage.value&&g(sf,{desk:e,recipient:e.newMessage.value}),n.value&&g(lf,{onClose:()=>n.value=!1})]})}
var ix=520
;function ax({height:e,scale:t}){let n=lp()&&e*t<ix
;document.body.classList.toggle(`short`,n),document.body.style.setProperty(`--visible-height`,n?`${e*t}px`:null),n&&t===1&&scrollTo(0,0)
}
function ox(){let e=window.visualViewport
;if(e){ax(e);
for(let t
 of[`resize`,`scroll`])e.addEventListener(t,()=>ax(e))
}navigator.serviceWorker?.addEventListener(`message`,({data:e})=>M({...up(`mine`),open:e.open},{step:!0}))
}
export{th as A,Q as B,i0 as C,ug as D,lg as E,rm as F,ol as G,nl as H,em as I,q as K,lp as L,eh as M,rh as N,dg as O,sm as P,up as R,s0 as S,r1 as T,r as U,n as V,X as W,nv as _,tb as a,tv as b,d6 as c,ty as d,fv as f,ev as g,ov as h,h6 as i,nh as j,uh as k,_2 as l,uv as m,nx as n,nb as o,lv as p,g6 as r,ib as s,ox as t,i4 as u,g0 as v,n0 as w,m0 as x,h0 as y,$ as z};