const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./collaboration-InviteDialog.js`,`./shared.js`,`./shared.css`,`./assist-assist.js`,`./channels.js`,`./talk.js`,`./macros.js`,`./talk.css`,`./channels.css`,`./assist.css`,`./actions-actions.js`,`./runs.js`,`./RunDetails.js`,`./Values.js`,`./Values.css`,`./ArgumentFields.js`,`./email-email.js`,`./Recipients.js`,`./Recipients.css`,`./commands-KeyList.js`,`./palette.css`,`./commands-Palette.js`,`./contacts.js`,`./labels.js`,`./contacts.css`,`./parking-ParkDialog.js`,`./list-AwayDialog.js`,`./inbox-BulkActions.js`,`./inbox.css`,`./followUps-Reply.js`,`./Reply.css`,`./corrections-AfterClose.js`,`./corrections.css`,`./corrections-MergeDialog.js`,`./routing-Routing.js`,`./Routing.js`,`./Routing.css`,`./search-search.js`,`./search.css`,`./inbox-Directory.js`,`./preferences-SavedViews.js`,`./i18n2.js`,`./preferences-Notifications.js`,`./push.js`,`./Notifications.css`,`./review-Review.js`,`./Review.css`,`./preferences-push.js`]))=>i.map(i=>d[i])
;import{$ as ne,$n as R,$r as K,A,An as i,Ar as a,At as o,B as s,Bn as c,Br as l,C as u,Cn as d,Cr as f,D as p,Dr as m,Dt as h,E,En as _,Et as v,F as y,Fn as b,Fr as x,Ft as S,G,Gn as w,H as ee,Hn as te,Hr as e,Ht as re,I as ie,In as ae,Ir as oe,J as se,Jn as T,Jr as ce,Jt as le,K as ue,Kn as g,Kr as de,Ln as fe,Mn as pe,Mt as me,Nn as D,Nt as he,O as ge,On as O,Ot as _e,P as et,Pn as tt,Qr as L,R as nt,Rn as rt,Rt as it,S as X,Sn as at,Sr as j,T as ot,Tn as st,Tt as M,U as ct,Un as lt,Ur as N,V as ta,Vn as ni,Vr as P,Vt as rr,W as ui,Wt as mt,X as ht,Xr as gt,Y as _t,Yr as gn,Zr as F,_ as hi,_n,_r,an,at as on,b as sn,bn as cn,br as hn,ci as I,cr,ct as tr,dn,dr,dt,ei,en,er,et as ri,fn,fr,ft,g as ti,h as ar,hr,ii,in as _i,ir,it as ea,j as ci,jn as nr,jr as li,jt as mr,k,kn as ai,kr as gr,kt as pi,ln,lr,lt as t,mn,mr as z,mt as B,nn,nr as V,nt as sr,or,ot as oi,p as si,pn,pr,pt,qn as di,qr as H,qt as fi,ri as U,rn,rt as mi,si as W,tn,tt as gi,un,ur,ut,v as na,vn as ra,vr as ia,vt as aa,w as oa,wn as sa,wt as ca,x as la,xn as ua,y as da,yn as fa,yr as pa,z as ma,zn as ha,zt as C}from"./shared.js";import{B as ga,C as _a,D as eo,F as to,H as no,J,K as ro,M as io,O as ao,P as oo,Q as so,S as co,T as lo,V as uo,a as fo,i as po,it as mo,n as ho,nt as go,o as _o,ot as es,q as ts,rt as ns,st as rs,t as is,w as as,x as os,y as ss}from"./channels.js";import{A as cs,C as ls,D as us,E as ds,F as fs,L as ps,M as ms,O as hs,R as gs,S as _s,T as ec,b as tc,i as nc,l as rc,n as ic,o as ac,r as oc,s as sc,t as cc,u as lc,x as uc,y as dc,z as fc}from"./talk.js";import{i as pc,n as mc,r as hc,t as gc}from"./macros.js";import{d as _c,f as el,i as tl,n as nl,r as rl}from"./contacts.js";var q=e({"title.calm":`Holdfast Inbox`,"title.offer":`{name} is waiting`,"title.unread":`({count}) Holdfast Inbox`,"notify.reply":`New message: {name}`,"notify.offer":`{name} is waiting for you`,"own.ready":`Available`,"own.notReady":`Unavailable`,"own.unsure":`{state} (not confirmed)`,"own.go":`Set to Available`,"own.rest":`Set to Unavailable`,"own.toggle":`Toggle availability`,"own.menu":`Set status`,"away.go":`Away until…`,"away.title":`Absence`,"away.hint":`Your conversations stay yours. Until you return, the team sees at once those that need a reply.`,"away.day":`First day back`,"away.save":`Save`,"away.end":`I am back`,"own.notifications":`Notifications…`,"own.signOut":`Sign out`,"reason.break":`Break`,"reason.lunch":`Lunch`,"reason.after":`After-call work`,"reason.training":`Training`,"sound.off":`Sound: off`,"sound.low":`Sound: low`,"sound.full":`Sound: on`,"offer.title":`Offers`,"offer.left":`seconds left`,"offer.waits":`Wait time {time}.`,"offer.before":`Previously offered to {names}.`,"offer.afterwards":`The chat has ended and needs follow-up.`,"offer.accept":`Accept`,"offer.decline":`Decline`,"offer.acceptWhom":`Accept {name}`,"offer.declineWhom":`Decline {name}`,"list.title":`Conversations`,"list.waiting":`Live: needs reply`,"list.answered":`Live: replied`,"list.filing":`Wrap-up`,"list.finished":`Completed`,"line.writes":`Typing…`,"line.taking":`Connecting…`,"line.draft":`Draft:`,"line.unread":{one:`unread message`,other:`unread messages`},"sheet.title":`Conversation with {name}`,"sheet.back":{one:`Back to list, {count} waiting`,other:`Back to list, {count} waiting`},"sheet.closes":`This chat is inactive and will close in {time} unless a message is sent.`,"sheet.leftMessage":`Left a message`,"sheet.awayEmail":`{name} is away and will get your reply by email, at {email}.`,"sheet.away":`{name} is away and will see your messages on return.`,"lost.since":`Offline since {time}.`,"lost.writeOn":`You can keep typing. Messages are sent when the connection is restored.`,"pending.anyway":`Send anyway`,"pending.again":`Retry`,"pending.back":`Cancel sending`,"write.to":`Message type`,"write.toCustomer":`Reply to {name}`,"write.toColleagues":`Internal note`,"write.unseen":`Not visible to {name}`,"write.whisper":`Add note`,"write.yours":`You can now reply to {name}. This is still an internal note.`,"write.lostFile":`The browser no longer has {file}. Attach it again.`,"write.whisperHint":`Write an internal note`,"write.how":`{key}: internal note`,"write.back":`{key}: reply to customer`,"responses.open":`Responses`,"responses.title":`Responses`,"responses.seen":`Preview for {name}`,"responses.noFile":`Remove attachment`,"responses.take":`insert`,"responses.none":`No matching responses. Press Enter to send the text as typed.`,"choices.open":`Add quick replies`,"choices.lines":`Quick replies, one per line`,"choices.drop":`Remove quick replies`,"transfer.go":`Transfer`,"transfer.long":`Transfer to a queue or agent`,"transfer.to":`Queue or agent`,"transfer.queue":`Queue`,"transfer.agentAway":`{name} cannot accept now. The customer will wait, or get another agent.`,"transfer.queueAway":`Nobody in this queue can accept now. The customer will wait.`,"transfer.note":`Transfer note`,"transfer.unknown":`No queue or agent is named {name}. Choose one of: {names}.`,"more.title":`More`,"more.close":`End chat and start wrap-up`,"more.leave":`Return to queue`,"more.leaveCoaching":`Leave conversation`,"done.taking":`Connecting to {name}…`,"done.file":`The chat has ended. Choose an outcome and complete it.`,"done.done":`Completed.`,"done.unsent":`Your reply was not sent`,"done.as":`Completed: {result}.`,"done.next":`Next: {name}`,"done.close":`Dismiss`,"person.title":`Customer`,"person.long":`Show customer details and history`,"person.close":`Close`,"person.proved":`Verified: {identity}`,"person.said":`Unverified`,"past.title":`Previous conversation: {service}, {day}`,"past.back":`Back to current conversation`,"past.loads":`Loading conversation…`,"notes.later":`Cancel`,"people.title":`Participants`,"people.you":`You`,"people.away":`Away`,"people.writes":`Typing`,"people.watches":`Monitoring`,"people.coaches":`Coaching`,"people.bot":`Bot`,"people.youAnswer":`Agent`,"people.answers":`Agent`,"finish.long":`Complete with an outcome`,"finish.result":`Outcome`,"finish.note":`Closing note`,"finish.go":`Complete`,"finish.unknown":`No outcome is named {name}. Choose one of: {names}.`,"embedded.notYours":`This conversation appears here when it is offered or assigned to you.`,"empty.title":`No open conversations`,"empty.nobody":`No customers waiting`,"empty.queued":{one:`{count} live chat in the queue`,other:`{count} live chats in the queue`},"empty.offer":`Select Accept or press {key}.`,"empty.some":`No conversation selected`,"empty.ready":`You are available. A sound plays when a live chat is offered to you.`,"empty.notReady":`You are unavailable, so no live chats are offered to you.`,"status.room":`of {capacity} live chats`,"status.line":{one:`{count} in queue, waiting {time}`,other:`{count} in queue, longest wait {time}`},"status.nobody":`0 in queue`,"status.unsent":{one:`{count} unsent message`,other:`{count} unsent messages`},"status.try":`Reconnect now`,"status.mute":`Click anywhere to enable sound`,"trouble.close":`Close`,"commands.title":`Commands`,"commands.here":`Conversation with {name}`,"commands.self":`You`,"commands.others":`Conversations`,"commands.none":`No matches`,"commands.choose":`select`,"commands.do":`run`,"keys.title":`Keyboard shortcuts`,"keys.accept":`Accept offer`,"keys.decline":`Decline offer`,"keys.next":`Next conversation`,"keys.previous":`Previous conversation`,"keys.nth":`Go to conversation 1 to 9`,"keys.part":`Move between panels`,"keys.write":`Focus the message box`,"keys.change":`{command}, {key}: change shortcut`,"keys.press":`Press keys`,"keys.how":`To change a shortcut, select it and press the new keys. Escape restores the default.`,"keys.taken":`{key} is already in use.`,"keys.bare":`{key} is needed for typing. Combine it with Ctrl or Alt.`,"keys.close":`Close`,"reason.noAnswer":`No answer`,"own.noAnswer":`You are now unavailable because of missed offers.`,"status.load":`of {capacity} capacity in use`,"status.external":`External work: {names}`,"person.verified":`Verified`,"person.previous":`Last agent`,"commands.findContacts":`Search commands, conversations and contacts`,"commands.contacts":`Contacts`,"why.title":`Why me:`,"why.preferred":`You are this customer's preferred agent.`,"why.only":`You are the only eligible agent.`,"why.first":`Best match of {count} eligible agents, idle for {idle}.`,"why.skills":`Skills: {skills}.`,"why.expanded":`Routing was expanded to tier {tier}.`,"offer.consult":`{name} asks for a consult`,"offer.conference":`{name} invites you to a conference`,"offer.transferred":`Transferred by {name}`,"offer.colleague":`A colleague`,"pull.takeWhom":`Take {name}`,"invite.go":`Invite`,"invite.long":`Invite a colleague`,"invite.find":`Search by name, skill or queue`,"invite.whom":`Colleague or queue`,"invite.load":`load {load} of {capacity}`,"invite.available":`{count} available`,"invite.signedOut":`Signed out`,"invite.mode":`Type`,"invite.consult":`Consult`,"invite.consultHint":`Hidden from {name}. The colleague writes only internal notes.`,"invite.conference":`Conference`,"invite.conferenceHint":`The colleague joins visibly and can write to {name}.`,"invite.note":`Note for the colleague`,"invite.notSignedIn":`This colleague is not signed in.`,"invite.atCapacity":`This colleague does not have enough free capacity.`,"people.consult":`Consulting`,"people.conference":`In conference`,"people.invited.consult":`Asked to consult`,"people.invited.conference":`Invited to conference`,"colleague.conference":`Add to conference`,"colleague.conferenceWhom":`Add {name} to the conference`,"colleague.transfer":`Transfer`,"colleague.transferWhom":`Transfer to {name}`,"colleague.remove":`Remove`,"colleague.removeWhom":`Remove {name}`,"colleague.cancelWhom":`Cancel the invitation to {name}`,"colleague.leave.consult":`Leave consult`,"colleague.leave.conference":`Leave conference`,"transfer.step":`Flow step`,"transfer.toOrStep":`Queue, agent or flow step`,"transfer.return":`Offer the conversation to me afterwards`,"park.go":`Snooze`,"park.long":`Snooze this conversation`,"park.hint":`Until the customer writes, or until:`,"park.until":`Snooze until {due}`,"park.options":`More options`,"park.due":`Until`,"park.workbin":`Keep for`,"park.onDue":`If the customer has not written by then`,"park.route":`Open it again`,"park.close":`Complete it`,"park.note":`Note for the next agent`,"park.send":`Send and snooze`,"done.parked":`Snoozed until {due}.`,"followUp.unanswered":`Not answered`,"followUp.action":`Check action`,"followUp.delayed":`The reply has not been sent yet. Holdfast keeps trying, and then takes it off this list.`,"followUp.undelivered":`Not delivered`,"followUp.text":`Your reply`,"followUp.send":`Send reply`,"followUp.dismiss":`Dismiss`,"followUp.close":`Close`,"followUp.gone":`A colleague has already replied to this conversation or dismissed it.`,"followUp.channel":`Your reply starts a new conversation on the customer's channel.`,"followUp.email":`The customer gets your reply by email and in the chat window.`,"followUp.template":`The reply window has closed. You can only send an approved template.`,"followUp.no_email_address":`There is no email address to write to. The customer sees your reply only if they return to the chat.`,"followUp.no_public_url":`This service sends no email without a public URL. The customer sees your reply only if they return to the chat.`,"followUp.no_mail_server":`Email is not set up. The customer sees your reply only if they return to the chat.`,"followUp.email_bounced":`The email address was rejected. The customer sees your reply only if they return to the chat.`,"followUp.email_failed":`The last email could not be sent. If your reply fails too, the conversation is listed again.`,"followUp.session_open":`A later conversation with this customer is open. Reply there.`,"followUp.unconfigured":`The customer cannot be reached: the channel no longer exists, or the unit has no service.`,"followUp.opted_out":`The customer cannot be reached: they have opted out of messages on this channel.`,"followUp.blocked":`The customer cannot be reached while they are blocked.`,"followUp.reply_window_closed":`The customer cannot be reached: the reply window has closed, and the channel has no template.`,"workbin.resume":`Resume`,"workbin.resumeWhom":`Resume {name}`,"thread.title":`Earlier in this thread`,"tags.title":`Conversation tags`,"tags.add":`Add tag`,"line.overdue":`Overdue`,"sheet.overdue":`The reply to {name} is overdue.`,"list.compose":`Start a conversation`,"list.rejected":`Not saved: {name}`,"done.why":`Why?`,"done.whyLong":`Routing details`,"done.coach":`Monitor or coach`,"finish.spam":`Mark as spam`,"finish.uploading":`The conversation is completed as soon as your message and its files have been sent.`,"finish.fileFailed":`Still open: a message or file was not sent. Send it again or remove it first.`,"finish.noReply":`No reply needed`,"finish.send":`Send and complete`,"assign.go":`Assign`,"assign.title":`Assign this conversation`,"assign.me":`Assign to me`,"assign.find":`Find a colleague or team`,"assign.queue":`Team, unassigned`,"mention.title":`Colleagues`,"mention.hint":`Write an internal note. Type @ to notify a colleague.`,"mention.notifies":`Notifies {names}`,"sheet.replying":{one:`{names} is replying…`,other:`{names} are replying…`},"sheet.replyDue":`Reply by {due}`},{de:()=>P(()=>import(`./desk-de.js`),[],import.meta.url)})
,il={commands:`Ctrl K`,keys:`?`,accept:`Alt A`,decline:`Alt N`,ready:`Alt R`,next:`Alt ↓`,previous:`Alt ↑`,nth:`Alt 1…9`,whisper:`Alt W`,transfer:`Alt T`,person:`Alt P`,finish:`Ctrl E`,part:`F6`,write:`Esc`,invite:`Alt I`,tag:`Alt G`,park:`Alt L`,sendAndPark:`Ctrl Enter`,sendAndComplete:`Ctrl Shift Enter`}
,n=[`keys`,`nth`,`part`,`write`,`sendAndPark`,`sendAndComplete`]
,al=new _r(`localStorage`,`holdfast.desk.`)
,ol=K(al.get(`keys`)??{})
,Y=e=>ol.value[e]??il[e]
;function r(e,t){let n=Object.keys(il)
;if(t&&n.some(n=>n!==e&&Y(n)===t))return!1;let{[e]:r,...i}=ol.value
;return ol.value=t&&t!==il[e]?{...i,[e]:t}:i,al.set(`keys`,ol.value),!0}
var sl={ArrowDown:`↓`,ArrowUp:`↑`,Escape:`Esc`," ":`Space`}
;function cl({key:e,code:t,altKey:n,ctrlKey:r,metaKey:i,shiftKey:a}){if(n&&r)return null;let o=/^[a-z0-9]$/i.test(e)?e:t.match(/^(?:Key|Digit)(.)$/)?.[1]??e
,s=sl[e]??(n?o:e)
,c=[(r||i)&&`Ctrl`,n&&`Alt`,a&&s.length>1&&`Shift`].filter(Boolean)
;return[...c,s.length===1&&c.length?s.toLocaleUpperCase(`en`):s].join(` `)}
function ll(e){let t=cl(e)
;if(!t)return null;let n=t.match(/^Alt ([1-9])$/)?.[1]
;if(n)return{name:`nth`,nth:Number(n)};let r=Object.keys(il).find(e=>Y(e)===t)
;return r?{name:r}:null}
function ul({tier:e,eligible:t,idle_s:n,levels:r}){if(e===0)return q(`why.preferred`);let i=lt(r)
;return[t>1?q(`why.first`,{count:t,idle:tr(n)}):q(`why.only`),i&&q(`why.skills`,{skills:i}),e>1&&q(`why.expanded`,{tier:e})].filter(Boolean).join(` `)}
function dl({mode:e,from:t,nick:n,session:r},i){if(e)return q(`offer.${e}`,{name:t?N(O(t)):q(`offer.colleague`)});let a=A(n,r)
;return q(i,{name:i===`title.offer`?a:N(a)})}
function fl({offer:e,rings:t,onAccept:n,onDecline:r}){let{nick:i,service:a,queue:o,since:s,afterwards:c,agents:l=[],deadline:u,heard:d,mode:f,reasons:p,channel:m}=e
,h=e.note||e.summary||e.first
,E=Date.parse(u)
,v=Math.max(0,Math.ceil((E-on.value)/1e3))
,y=A(i,e.session)
,b=[a&&te(a),ha(o)].filter((e,t,n)=>e&&n.indexOf(e)===t)
,x=l.map(O).join(`, `)
,S=_(`span`,{class:`left`,children:[v,_(`span`,{class:`unseen`,children:[` `,q(`offer.left`)]})]})
,G=_(`div`,{class:`tide`,style:{"--t":(E-on.value)/Math.max(1,E-d)}})
;return t?_(`li`,{class:`offer rings ${f||p||e.from?`explained`:``}`,"data-reservation":e.reservation,children:[_(`div`,{class:`row`,children:[_(`div`,{class:`grow`,children:[_(`b`,{dir:`auto`,children:y}),_(`p`,{class:`row small-text soft`,children:[m?_(es,{channel:m}):_(sa,{size:`small`}),_(`span`,{class:`cut`,children:b.join(`, `)})]})]}),S]}),f&&_(`b`,{children:dl(e,`title.offer`)}),!f&&e.from&&_(`b`,{children:q(`offer.transferred`,{name:N(O(e.from))})}),h&&_(`p`,{class:`first`,dir:`auto`,title:h,children:h}),c&&_(`p`,{class:`small-text`,children:q(`offer.afterwards`)}),!c&&!f&&(s||x)&&_(`p`,{class:`small-text soft`,children:[s&&q(`offer.waits`,{time:tr(oi(s))}),` `,x&&q(`offer.before`,{names:N(x)})]}),p&&!f&&_(`p`,{class:`small-text soft why-me`,children:[_(`b`,{children:q(`why.title`)}),` `,ul(p)]}),_(`div`,{class:`row`,children:[_(M,{primary:!0,class:`grow`,onClick:n,children:[q(`offer.accept`),` `,_(`kbd`,{children:Y(`accept`)})]}),_(M,{onClick:r,children:q(`offer.decline`)})]}),G]}):_(`li`,{class:`offer brief`,"data-reservation":e.reservation,children:[_(`b`,{class:`cut grow`,dir:`auto`,title:[b.join(`, `),h].filter(Boolean).join(`
`),children:f?`${q(`invite.${f}`)}: ${y}`:y}),_(es,{channel:m,bare:!0}),S,_(M,{small:!0,"aria-label":q(`offer.acceptWhom`,{name:y}),onClick:n,children:q(`offer.accept`)}),_(M,{bare:!0,small:!0,iconLabel:q(`offer.declineWhom`,{name:y}),icon:C,onClick:r}),G]})}
var pl={link:null,consults:[],invitedAs:null,parked:null,inbox:null,completing:null,mergedInto:``,mention:0,wasMentioned:!1,tags:[],overdue:null,phase:`taking`,isClosed:!1,service:``,channel:``,queue:``,unit:``,thread:``,isOwnStart:!1,assigned:``,customer:0,nick:``,contact:{},data:{},email:null,identity:``,me:0,audience:`all`,here:new Map,since:null,last:null,read:0,disposition:``,closesAt:null,doneAt:``}
,ml=({phase:e,audience:t,invitedAs:n})=>e===`open`&&t===`all`&&!n
,hl=({inbox:e,isClosed:t})=>e?.why===`with_bot`&&!t
,gl=e=>e.overdue!==null&&ml(e)
,_l=({phase:e})=>e!==`done`&&e!==`reading`
,eu=(e,t)=>e.phase===`done`?e:{...e,phase:`done`,since:null,closesAt:null,doneAt:t}
,tu=(e,t,n,r)=>e.last&&e.last.seq===t?{...e,last:{...e.last,text:n,...r&&{edit:r}}}:e
;function nu(e,{of:t,ranges:n}){let{last:r}=e
,i=r&&(r.edit??r.seq)===t
;return{...e,last:i?{...r,text:hn(r.text,n)}:r}}
function ru(e,t,n){let r={...e,assigned:t.agent}
;return t.agent===n?{...r,phase:e.isClosed?`wrap-up`:`open`}:r}
function iu(e,t,n){let r={...e,...function(e,t,n){let r=e=>({consults:e,invitedAs:e.findLast(({agent:e})=>e===n)?.mode??null})
;switch(t.type){case`identified`:return{link:t};case`consult_requested`:return r([...e.consults,{consult:t.seq,mode:t.mode,target:t.target,agent:``}]);case`consult_offered`:case`consult_offer_ended`:return{};case`consult_accepted`:return r(e.consults.map(e=>e.consult===t.consult?{...e,agent:t.agent}:e));case`consult_ended`:return r(e.consults.filter(({consult:e})=>e!==t.consult));case`parked`:return{parked:t,overdue:null};case`unparked`:return{parked:null};case`inbox_changed`:return t.why===`routed`?{inbox:null}:{inbox:t,...t.state===`open`&&{parked:null},...!t.waiting_since&&{overdue:null}};case`seen`:return t.agent===n&&t.through>=e.mention?{mention:0}:{};case`completing`:return{completing:t};case`completion_canceled`:return{completing:null};case`linked`:return t.relation===`merged_into`?{mergedInto:t.linked_session}:{};case`tags_changed`:return t.of===`contact`?{}:{tags:[...new Set([...e.tags,...t.added])].filter(e=>!t.removed.includes(e))};case`rule_applied`:case`action`:case`follow_up_resolved`:return{};case`reply_deadline_missed`:return{overdue:t.kind}}}(e,t,n)}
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
;if(t.kind===`read`)return n===e.me&&n?{...e,read:Math.max(e.read,t.read)}:e;if(t.kind===`file`&&t.attachment)return e.last?.text?e:tu(e,t.attachment,t.name);if(t.kind===`file`)return su(e,{...t,type:`message`,text:t.name});if(t.kind!==`nick`)return us(t)?{...e,closesAt:null}:e;let{nick:r}=t
,i=uu(e.here,n,{nick:r})
;return{...e,here:i,nick:n===e.customer?r:e.nick}}
function uu(e,t,n){let r=e.get(t)
;return r?new Map(e).set(t,{...r,...n}):e}
function du(e,t={},n=[]){let r={...e,...t}
;for(let e
 of n)delete r[e];
return r}
var fu=K(document.hasFocus())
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
,ed=K(!1)
,Z=null
;function td(){if(!(Z??=typeof AudioContext>`u`?null:new AudioContext)||Z.state===`running`)return;let{state:e}=Z
;Z.resume().then(()=>{ed.value=!1
}),ed.value=e===`suspended`&&!navigator.userActivation?.hasBeenActive
}
function nd(e,t,n){if(!Z)return null;let r=Z.createOscillator()
,i=Z.createGain()
;return r.frequency.value=t,i.gain.setValueAtTime(0,e),i.gain.linearRampToValueAtTime(n,e+.02),i.gain.exponentialRampToValueAtTime(.001,e+.5),r.connect(i).connect(Z.destination),r.start(e),r.stop(e+.5),r}
function rd(e){td(),nd(Z?.currentTime??0,587,e/2)
}
function id(e,t,n){if(typeof Notification>`u`||Notification.permission!==`granted`)return null;try{let r=new Notification(e,t)
;return r.onclick=()=>{window.focus(),n?.()
},r}catch{return null}}
var ad=(e,t,n=``)=>`data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${st}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${n}</svg>`)}`
,od={calm:ad(`#0b5f74`,`#fff`),unread:ad(`#0b5f74`,`#fff`,`<circle cx="19" cy="5" r="5" fill="#f3b766"/>`),rings:ad(`#d23a2b`,`#fff`)}
;function sd(e,t){document.title!==t&&(document.title=t);
let n=document.querySelector(`link[rel="icon"]`)
;n&&n.href!==od[e]&&(n.href=od[e])
}
var cd=class{constructor(e){this.isFirst=!navigator.locks,this.id=j(),this.looked=new Set,this.ended=new AbortController;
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
,ld=1e4
,ud=new _r(`localStorage`,`holdfast.desk.`)
,dd={off:0,low:.06,full:.25}
,fd=K(ud.get(`loudness`)??`full`)
;function pd(){typeof Notification<`u`&&Notification.permission==="default"&&Notification.requestPermission()
}
var Q=e({views:`Views`,"view.mine":`Mine`,"view.follow_up":`Follow-up`,"view.all":`All`,"empty.mine":`Nothing is assigned to you. New work is under Team.`,"empty.follow_up":`No conversations need a follow-up.`,partial:`This list may be incomplete at the moment.`,"status.waiting":`Waiting`,"status.active":`Active`,"status.wrap_up":`Wrap-up`,"status.unassigned":`Unassigned`,"status.parked":`Snoozed`,"status.follow_up":`Needs follow-up`,"status.closed":`Completed`,select:`Select {name}`,"select.all":`Select all`,selected:`{count} selected`,actions:`Actions for the selection`,take:`Take`,assign:`Assign`,tag:`Tag`,close:`Complete`,"assign.title":{one:`Assign {count} conversation`,other:`Assign {count} conversations`},"assign.hint":`Snoozed conversations move to this agent and stay snoozed.`,"assign.how":`Handover`,"assign.offer":`Offer now, then to colleagues`,"assign.keep":{one:`Keep for them for {count} hour`,other:`Keep for them for {count} hours`},"assign.kept":`They return to the queue after that time, or when the customer writes. Reply deadlines stop. Live chats cannot wait, and are offered now.`,"tag.title":{one:`Tag {count} conversation`,other:`Tag {count} conversations`},"tag.name":`Tag`,"close.title":{one:`Complete {count} conversation`,other:`Complete {count} conversations`},"close.hint":`Open chats end for the customer too, and unanswered ones move to Needs follow-up. Selected follow-ups are dismissed. That cannot be undone, except in the team inbox.`,"close.none":`None`,results:`Results`,"results.running":`Working on {number} of {total}…`,"results.done":`{done} of {total} succeeded`,"results.hide":`Hide results`,"done.taken":`Taken`,"done.transferred":`Transferred to {name}`,"done.offered":`Queued for {name}, or else the next available agent`,"done.moved":`Kept for {name}`,"done.tagged":`Tagged {name}`,"done.closed":`Completed`,"done.dismissed":`Follow-up dismissed`,"done.left":`Still open, because a colleague is in it`,"failed.notYours":`Take this conversation first.`,"failed.taken":`{name} has taken this conversation in the meantime.`,"failed.unread":`Skipped: the customer has written again`,"failed.woken":`This conversation is no longer snoozed.`,"failed.ended":`This conversation has already ended.`,"failed.target":`This queue or agent cannot serve the conversation.`,unreadable:`Take this conversation to read it.`,withBot:`With the bot`,"withBot.hint":`Your reply takes over.`,takeOver:`Take over`,reopen:`Reopen`,loading:`Loading…`,pages:`List pages`,page:`Page {number}`,"page.empty":`This page has no entries.`,previous:`Previous`,next:`Next`,"contacts.search":`Search`,"contacts.example":`Name, email, phone or customer number`,"contacts.count":{one:`{count} contact`,other:`{count} contacts`},"contacts.paged":`This list is unsorted, because there are too many contacts. Search to find a person.`,"contacts.first":`The first {count} matches. Type more to narrow them.`,"contacts.none":`No contacts match.`,"contacts.empty":`No contacts yet. Customers appear here when they identify themselves, or when an admin imports them.`,"contacts.type":`Type the start of a name, or an email address, phone number or customer number.`,"view.team":`Team`,"view.open":`Open`,"view.snoozed":`Snoozed`,"view.go":`Go to {name}`,"empty.team":`Nobody is waiting for the team.`,"empty.open":`No conversations are open.`,"empty.snoozed":`No conversations are snoozed.`,"empty.filtered":`Nothing in this list matches.`,omitted:`Live chats not shown: {count}.`,"group.queued":`In the queue`,"group.live":`Live chats`,"group.mentions":`Mentions`,"group.waiting":`Needs reply`,"group.bot":`With the bot`,"group.answered":`Replied`,"group.snoozed":`Snoozed`,"group.follow_up":`Needs follow-up`,"status.open":`Open`,"status.late":`Waiting over {time}`,"status.overdue":`Overdue`,mentioned:`Mentioned`,unread:`Unread`,more:`Show more`,search:`Search this list`,"search.all":`Search all conversations`,filter:`Filter`,"filter.state":`Status`,"filter.queue":`Queue`,"filter.service":`Service`,"filter.channel":`Channel`,"filter.agent":`Agent`,"filter.unit":`Unit`,"filter.tag":`Tag`,checked:`Only the first {count} conversations were checked. Show more checks the next ones.`,"filter.web":`Web chat`,"filter.any":`Any`,"filter.remove":`Remove filter: {label}`,"select.none":`Clear selection`,spam:`Spam`,"done.assigned":`Assigned to {name}`,undo:`Undo`,"done.undone":`Open again`,"done.merged":`Merged into another conversation`,"merge.open":`Open that conversation`,"reopen.silently":`Reopen without a message`,"note.add":`Add a note`,"note.text":`Internal note`,merge:`Merge`,"merge.title":`Merge into another email`,"merge.hint":`This conversation closes. Its messages and later replies appear in the one that you choose. A merge cannot be undone.`,"merge.none":`This customer has no other open email on this channel.`,"merge.confirm":`{source} and {target} are the same person. Replies go only to {target}.`,"merge.unverified":`{address} (not verified)`,"done.spam":`Marked as spam`,conversation:`Conversation`,gone:`This conversation does not exist, or you do not have access to it.`,erased:`This conversation was erased. Its messages and files no longer exist.`},{de:()=>P(()=>import(`./inbox-de.js`),[],import.meta.url)})
;function md(e,{consult:t,mode:n,agent:r}){let i=e.facts.value.consults.some(e=>!e.agent&&`agent`in e.target&&e.target.agent===r)
,a=(e,t)=>({name:e,label:q(`colleague.${e}Whom`,{name:O(r)}),run:t})
;return[...n===`consult`&&!i?[a(`conference`,()=>e.request({op:`consult`,agent:r,mode:`conference`}))]:[],a(`transfer`,()=>e.request({op:`transfer`,agent:r})),a(`remove`,()=>e.request({op:`end_consult`,consult:t}))]}
function hd({one:e,consult:t}){let n=[`consult`,`transfer`,`end_consult`].some(t=>e.isPending(t))
;return _(`div`,{class:`colleague-actions`,role:`group`,"aria-label":O(t.agent),children:md(e,t).map(({name:e,label:t,run:r})=>_(M,{small:!0,title:t,disabled:n,onClick:r,children:q(`colleague.${e}`)},e))})}
function gd({one:e,consult:{consult:t,mode:n,target:r}}){let i=rc(r)
;return _(`li`,{children:[_(ca,{icon:it}),_(`span`,{class:`grow cut`,children:i}),_(`span`,{class:`small-text soft`,children:q(`people.invited.${n}`)}),ml(e.facts.value)&&_(M,{bare:!0,small:!0,"aria-label":q(`colleague.cancelWhom`,{name:i}),onClick:()=>e.request({op:`end_consult`,consult:t}),children:q(`notes.later`)})]})}
var _d=t(async()=>(await P(async()=>{let{InviteDialog:e}=await import(`./collaboration-InviteDialog.js`)
;return{InviteDialog:e}},__vite__mapDeps([0,1,2]),import.meta.url)).InviteDialog)
,ef=t(async()=>(await P(async()=>{let{Articles:e}=await import(`./assist-assist.js`)
;return{Articles:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).Articles)
,tf=t(async()=>(await P(async()=>{let{AssistBar:e}=await import(`./assist-assist.js`)
;return{AssistBar:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).AssistBar)
,nf=t(async()=>(await P(async()=>{let{Summary:e}=await import(`./assist-assist.js`)
;return{Summary:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).Summary)
,rf=t(async()=>(await P(async()=>{let{Translation:e}=await import(`./assist-assist.js`)
;return{Translation:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).Translation)
,af=t(async()=>(await P(async()=>{let{ActionCards:e}=await import(`./actions-actions.js`)
;return{ActionCards:e}},__vite__mapDeps([10,11,1,2,12,13,14,15]),import.meta.url)).ActionCards)
,of=t(async()=>(await P(async()=>{let{ActionPanel:e}=await import(`./actions-actions.js`)
;return{ActionPanel:e}},__vite__mapDeps([10,11,1,2,12,13,14,15]),import.meta.url)).ActionPanel)
,sf=t(async()=>(await P(async()=>{let{EmailBox:e}=await import(`./email-email.js`)
;return{EmailBox:e}},__vite__mapDeps([16,17,1,2,4,5,6,7,8,18]),import.meta.url)).EmailBox)
,cf=t(async()=>(await P(async()=>{let{NewMessage:e}=await import(`./email-email.js`)
;return{NewMessage:e}},__vite__mapDeps([16,17,1,2,4,5,6,7,8,18]),import.meta.url)).NewMessage)
,lf=t(async()=>(await P(async()=>{let{ReplyRecipients:e}=await import(`./email-email.js`)
;return{ReplyRecipients:e}},__vite__mapDeps([16,17,1,2,4,5,6,7,8,18]),import.meta.url)).ReplyRecipients)
,uf=t(async()=>(await P(async()=>{let{KeyList:e}=await import(`./commands-KeyList.js`)
;return{KeyList:e}},__vite__mapDeps([19,1,2,20]),import.meta.url)).KeyList)
,df=t(async()=>(await P(async()=>{let{Palette:e}=await import(`./commands-Palette.js`)
;return{Palette:e}},__vite__mapDeps([21,1,2,22,5,6,7,23,4,8,24,20]),import.meta.url)).Palette)
,ff=t(async()=>(await P(async()=>{let{ParkDialog:e}=await import(`./parking-ParkDialog.js`)
;return{ParkDialog:e}},__vite__mapDeps([25,1,2]),import.meta.url)).ParkDialog)
,pf=t(async()=>(await P(async()=>{let{AwayDialog:e}=await import(`./list-AwayDialog.js`)
;return{AwayDialog:e}},__vite__mapDeps([26,1,2]),import.meta.url)).AwayDialog)
,mf=t(async()=>(await P(async()=>{let{BulkBar:e}=await import(`./inbox-BulkActions.js`)
;return{BulkBar:e}},__vite__mapDeps([27,1,2,28]),import.meta.url)).BulkBar)
,hf=t(async()=>(await P(async()=>{let{Reply:e}=await import(`./followUps-Reply.js`)
;return{Reply:e}},__vite__mapDeps([29,1,2,4,5,6,7,8,17,18,30]),import.meta.url)).Reply)
,gf=t(async()=>(await P(async()=>{let{AfterClose:e}=await import(`./corrections-AfterClose.js`)
;return{AfterClose:e}},__vite__mapDeps([31,1,2,5,6,7,32]),import.meta.url)).AfterClose)
,_f=t(async()=>(await P(async()=>{let{MergeDialog:e}=await import(`./corrections-MergeDialog.js`)
;return{MergeDialog:e}},__vite__mapDeps([33,1,2,4,5,6,7,8,32]),import.meta.url)).MergeDialog)
,ep=t(async()=>(await P(async()=>{let{Routing:e}=await import(`./routing-Routing.js`)
;return{Routing:e}},__vite__mapDeps([34,35,1,2,36]),import.meta.url)).Routing)
,tp=t(async()=>(await P(async()=>{let{Finder:e}=await import(`./search-search.js`)
;return{Finder:e}},__vite__mapDeps([37,1,2,4,5,6,7,8,22,23,24,38]),import.meta.url)).Finder)
,np=t(async()=>(await P(async()=>{let{ItemSheet:e}=await import(`./search-search.js`)
;return{ItemSheet:e}},__vite__mapDeps([37,1,2,4,5,6,7,8,22,23,24,38]),import.meta.url)).ItemSheet)
,rp=t(async()=>(await P(async()=>{let{Matches:e}=await import(`./search-search.js`)
;return{Matches:e}},__vite__mapDeps([37,1,2,4,5,6,7,8,22,23,24,38]),import.meta.url)).Matches)
,ip=t(async()=>(await P(async()=>{let{RecordDetails:e}=await import(`./search-search.js`)
;return{RecordDetails:e}},__vite__mapDeps([37,1,2,4,5,6,7,8,22,23,24,38]),import.meta.url)).RecordDetails)
,ap=t(async()=>(await P(async()=>{let{Directory:e}=await import(`./inbox-Directory.js`)
;return{Directory:e}},__vite__mapDeps([39,1,2,22,5,6,7,23,4,8,24,28]),import.meta.url)).Directory)
,op=t(async()=>(await P(async()=>{let{SavedViews:e}=await import(`./preferences-SavedViews.js`)
;return{SavedViews:e}},__vite__mapDeps([40,1,2,41]),import.meta.url)).SavedViews)
,sp=t(async()=>(await P(async()=>{let{SaveView:e}=await import(`./preferences-SavedViews.js`)
;return{SaveView:e}},__vite__mapDeps([40,1,2,41]),import.meta.url)).SaveView)
,cp=t(async()=>(await P(async()=>{let{NotificationsDialog:e}=await import(`./preferences-Notifications.js`)
;return{NotificationsDialog:e}},__vite__mapDeps([42,1,2,41,43,44]),import.meta.url)).NotificationsDialog)
,lp=[`mine`,`team`,`open`,`snoozed`,`follow_up`,`all`]
,$=F(()=>[...lp,`contacts`].find(e=>e===u.value.view)??`mine`)
,up=()=>matchMedia(`(max-width: 720px)`).matches
;function dp(e){let t=Object.keys(u.peek()).filter(e=>e!==`open`||up())
;return{...Object.fromEntries(t.map(e=>[e,``])),view:e}}
var fp={waiting:`team`,parked:`snoozed`}
;function pp(){let[e,t=``,n]=location.hash.slice(1).split(`/`)
;e===`contacts`&&X(dp(e)),e===`inbox`&&X({...dp(fp[t]??t),...n&&{open:n}})
}
pp(),addEventListener(`hashchange`,pp);
var mp={mine:an,team:fa,open:me,snoozed:it,follow_up:ln,all:dn}
,hp=({queue:e})=>R.value||!!D.value?.queues.some(t=>t.pull&&t.queue===e)
,gp=e=>e.board.value?.waiting.filter(t=>hp(t)&&!e.isActive(t.session))??[]
;function _p(e){let{queues:t=[],unattended:n=0,follow_ups:r=0}=e.board.value??{}
,{waiting:i,answered:a,filing:o}=e.order.value
,s=e.lists.assigned.value.filter(({status:e,unread:t,mentioned:n})=>e!==`parked`||t||n)
;return{mine:i.length+a.length+o.length+s.length,team:t.filter(hp).reduce((e,t)=>e+t.waiting,n),follow_up:r}}
function em({desk:e}){let t=_p(e)
,n=e.lists.unread.value.length>0||e.order.value.waiting.length>0
,r=R.value||!!e.board.value?.unattended||b()
;return _(`nav`,{class:`inbox-views`,"aria-label":Q(`views`),children:[lp.filter(e=>e!==`open`||r).map(e=>{let r=mp[e]
;return _(`a`,{...oa(dp(e)),"aria-current":e===$.value?`true`:void 0,children:[_(r,{}),_(`span`,{class:`cut`,children:Q(`view.${e}`)}),!!t[e]&&_(`span`,{class:e===`mine`&&n?`count`:`number`,children:t[e]})]},e)}),_(op,{})]})}
function tm(e,t=``){let n=(e?.agents??[]).filter(({agent:e,disabled:n})=>e!==t&&!n)
,r=(e?.queues??[]).map(({queue:e})=>sm(e,n))
;return n.sort((e,t)=>Number(rm(e))-Number(rm(t))),[...r.map(e=>({...e,status:`${e.hint} · ${e.status}`})),...n.map(am)]}
var nm=({state:e,load:t,capacity:n})=>e===`ready`?t<n:e!==`not_ready`&&e!==`signed_out`
,rm=({state:e})=>e===`signed_out`
;function im(e,{unit:t,here:n},r){let i=[...n.values()].filter(({audience:e})=>e===`all`).map(({agent:e})=>e)
,a=(e?.agents??[]).filter(({agent:e,units:n,disabled:a})=>!a&&n.includes(t)&&![r,...i].includes(e))
,o=(e?.queues??[]).filter(e=>e.unit===t)
;return[...a.filter(e=>!rm(e)).map(am),...o.map(({queue:e})=>sm(e,a)),...a.filter(rm).map(am)]}
function am(e){let{agent:t,nick:n,skills:r,queues:i}=e
;return{value:`agent ${t}`,label:na(e),hint:[lt(r),i.map(ha).join(`, `)].filter(Boolean).join(` · `),target:{agent:t},status:hi(e)||om(e),disabled:rm(e),warning:nm(e)?``:q(`transfer.agentAway`,{name:N(n||t)})}}
function om({state:e,load:t,capacity:n}){return e===`signed_out`?q(`invite.signedOut`):e!==`ready`&&e!==`not_ready`?``:`${q(e===`ready`?`own.ready`:`own.notReady`)} · ${q(`invite.load`,{load:t,capacity:n})}`}
function sm(e,t){let n=ae.value?ai.value?.[e]:void 0
,r=n??t.some(t=>t.queues.includes(e)&&nm(t))
,i=n??t.filter(({state:t,queues:n})=>t===`ready`&&n.includes(e)).length
;return{value:`queue ${e}`,label:ha(e),hint:q(`transfer.queue`),target:{queue:e},status:q(`invite.available`,{count:i}),disabled:!1,warning:r?``:q(`transfer.queueAway`)}}
function cm(e){return e.code===`not_signed_in`?q(`invite.notSignedIn`):e.code===`at_capacity`?q(`invite.atCapacity`):B(e)}
var lm=e=>JSON.parse(e)
;function um({name:e}){return _(`p`,{class:`row grow`,children:[_(le,{}),_(`span`,{class:`cut`,dir:`auto`,children:e})]})}
function dm({file:e}){return e.value?_(`div`,{class:`row attached`,children:[_(um,{name:lm(e.value)[1]}),_(M,{bare:!0,small:!0,iconLabel:q(`responses.noFile`),icon:C,onClick:()=>e.value=``})]}):null}
var fm=36e5
,pm=({kind:e})=>e===`snooze`||e===`complete`
,mm=(e,t)=>gc(t,e.facts.value.unit)||t.kind===`snooze`&&!e.canPark
,hm=e=>e?{due:new Date(z.now()+Number(e)*fm-6e4).toISOString()}:{}
;function gm(e){let t={}
;for(let{kind:n,value:r}
of e)n===`add`||n===`remove`?t[`${n}_tags`]=[...t[`${n}_tags`]??[],r]:t[n]=n===`queue`||n===`agent`?r:hm(r);
return t}
function _m(e,{kind:t,value:n},r=e.lastShown,i=!1){t===`add`||t===`remove`?e.request({op:`tags`,[t]:[n]}):t===`queue`||t===`agent`?e.request({op:`transfer`,[t]:n}):e.isPending(t===`snooze`?`park`:`conclude`)||(t===`snooze`?e.park({after:r,...hm(n)}):e.complete({after:r,with_reply:i}))
}
var eh=e=>JSON.parse(e.draft(`uploads`).value||`[]`)
,th=(e,t)=>e.draft(`uploads`).value=t.length?JSON.stringify(t):``
;async function nh({size:e,name:t,...n}){let r=n.response?new File([],t):await dr({id:n.id,name:t,size:e})
,i=!r&&{error:{code:`file_gone`,status:410}}
;return{...n,kept:n.id,file:r??new File([],t),sent:0,...i}}
async function rh(e,t){let{files:n}=e.model
;if(!n||!t.length)return;n.enqueue(await Promise.all(t.map(nh)));
let r=t.map(({id:e})=>e)
,i=n.uploads.subscribe(t=>{let n=r.filter(e=>!t.some(({kept:t})=>t===e))
;n.length&&(r=r.filter(e=>!n.includes(e)),th(e,eh(e).filter(({id:e})=>!n.includes(e))),fr(),r.length||i())
})
}
var ih={choices:5,letters:24}
;function ah(e,t){if(e)return JSON.parse(e);let n=t.split(`
`).map(e=>e.trim()).filter(Boolean)
;if(n.length)return{type:n.length<=ih.choices&&n.every(e=>e.length<=ih.letters)?`quick_replies`:`list`,items:n.map((e,t)=>({id:String(t+1),title:e}))}}
var oh=/!\[([^\]\n]*)\]\(file:(\d+)\)/g
,sh=1/3
,ch=e=>e.replace(/[^\p{L}\p{N}]/gu,``)
;function lh({text:e,isDeleted:t},n){let[r,i]=[ch(e),ch(n)]
;return(r.match(/.{1,5}/gu)?.filter(e=>i.includes(e))??[]).join(``).length>=r.length*(t?1:sh)}
var uh=(e=[],t=[])=>[...new Map([...e,...t].map(e=>[e.toLowerCase(),e])).values()]
,dh=(e,t)=>e.replace(oh,(e,n,r)=>t(Number(r))?`![${n}](file:${t(Number(r))})`:``)
,fh=class{constructor(e,t,n=`all`){let r=n=>pr(e,`${t}.${n}`)
;this.scope=t,this.text=r(n),this.listed=r(`files.${n}`),this.file=r(`file`),this.content=r(`content`),this.chosen=r(`email`),this.attempt=r(`attempt`),this.choices=r(`choices`),this.quote=r(`quote`),this.armed=r(`steps`);
let i=[this.file,this.chosen,this.content,this.choices,this.quote,this.armed]
;this.all=[this.text,this.listed,...n===`all`?i:[]]
}
get files(){return cr(this.listed.value)}
get options(){return JSON.parse(this.chosen.value||`{}`)}
get parts(){return this.all.map(({value:e})=>e)}
get isEmpty(){return!this.text.value.trim()&&!this.file.value&&this.files.length===this.deleted.length}
cc(e){return this.options.cc??this.options.firstCc??go(e[`staff.email_cc`]).filter(mo)}
copies(e){let{bcc:t,typedCc:n,typedBcc:r}=this.options
;return{cc:uh(this.cc(e),go(n)),bcc:uh(t,go(r))}}
get message(){let[e,t]=[ah(this.content.value,this.choices.value),Number(this.quote.value)]
;return{text:function(e,t){return!t||![`quick_replies`,`list`].includes(t.type)||gs(e,t)!==e?e:`${e}
${fc(t.items.map(({title:e=``})=>e))}`}(this.text.value.trimEnd(),e),...e&&{content:e},...t>0&&{reply_to:t}}}
get macro(){return JSON.parse(this.armed.value||`{"steps":[],"text":""}`)}
get steps(){let{macro:e}=this
;return e.steps.length&&lh(e,this.text.value)?e.steps:[]}
setMacro(e){this.armed.value=e.steps.length?JSON.stringify(e):``
}
followText(){this.setMacro({...this.macro,isDeleted:!this.steps.length})
}
keyOf(e=null){let[t=``,n]=this.attempt.value.split(`
`)
;return n===this.submitted(e)?t:``}
submitted(e){return JSON.stringify([this.parts.slice(0,4),e])}
header(e=null){let t=this.keyOf(e)||j()
;return this.attempt.value=`${t}
${this.submitted(e)}`,{"Idempotency-Key":t}}
change(e){this.chosen.value=JSON.stringify({...this.options,...e}).replace(/^{}$/,``)
}
addFiles(e,t){let n=e.map(e=>({...lr(e),...t?.(e)&&{isInline:!0}}))
;return this.listed.value=ur([...this.files,...n]),n}
get deleted(){let e=[...this.text.value.matchAll(oh)].map(([,,e])=>Number(e)-1)
;return this.files.flatMap(({isInline:t},n)=>t&&!e.includes(n)?n:[])}
dropDeleted(){for(let e
 of this.deleted.reverse())this.removeFile(e)
}
removeFile(e){gt(()=>{this.listed.value=ur(this.files.filter((t,n)=>n!==e)),this.text.value=dh(this.text.value,t=>t===e+1?0:t>e?t-1:t)
}),fr()
}
takeFiles(){let{files:e}=this
;return this.listed.value=``,e}
clear(){gt(()=>{for(let e
 of this.all)e.value=``;
this.all.includes(this.chosen)&&(this.attempt.value=``)
})
}
append(e){gt(()=>{this.text.value=[this.text.value,e.text.value].filter(Boolean).join(`
`),this.listed.value=ur([...this.files,...e.files]),e.clear()
})
}
restore([e=``,t=``,n=``,r=``,...i]){let[a,o]=[cr(t),this.options]
,s=JSON.parse(r||`{}`)
,c=e=>({[e]:[s[e],o[e]].filter(Boolean).join(`, `)||void 0})
;gt(()=>{this.text.value=[e,dh(this.text.value,e=>e+a.length)].filter(Boolean).join(`
`),this.listed.value=ur([...a,...this.files]),this.file.value||=n,this.change({...s,...o.cc&&r&&{cc:uh(s.cc??s.firstCc,o.cc)},...o.bcc&&{bcc:uh(s.bcc,o.bcc)},...c(`typedCc`),...c(`typedBcc`)});
for(let[e,t]
of this.all.slice(4).entries())t.value=i[e]||t.value
})
}
}
;function ph(e,t){let n=e.written(`all`)
,{parts:r,macro:i}=n
;return n.clear(),e.trouble.value=``,e.draft(`began`).value=``,{after:t,parts:r,undo:i.undo}}
function mh(e,t,n){let r=ph(e,t-1)
;n?hh(e,r):fr()
}
function hh(e,t){let n=e.draft(`sent`)
;n.value=JSON.stringify([...JSON.parse(n.value||`[]`),t]),_h(e)
}
function gh(e,{scope:t,parts:n,undo:r=[]}){(t?new fh(e.store,t):e.written(`all`)).restore(n);
for(let t
 of r)_m(e,t);
e.to.value===`staff`&&(e.trouble.value=J(`email.undone`));
let i=t&&e.desk.open?.(t.split(`.`)[1]??``,`visit`)
;i&&(i.trouble.value=J(`email.forwardUndone`),e.desk.chosen?.peek()===e.session&&e.desk.choose?.(i.session))
}
function _h(e){let{model:t}=e
,n=e.draft(`attempt`).value&&!e.isSending.value&&e.written(`all`).keyOf()
,r=n&&t.events.value.find(({id:e})=>e===n)
;r&&mh(e,r.seq,`envelope`in r);
let i=e.draft(`sent`)
;if(!i.value)return;let{deliveries:a}=os(t).value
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
 of s)gh(e,t);
i.value!==l&&fr()
}
var eg=2
,tg=12e4
,ng=[409,413,415,422]
,rg=1e3
,ig=K({})
;async function ag(e){let t=await T(`GET /v1/channels/{name}/email`,{path:{name:e}})
;return ig.value={...ig.value,[e]:t},t}
var og=async e=>!!e&&!!(e in ig.value?ig.value[e]:await ag(e))?.whole
,sg=(e,t)=>e.facts.peek().inbox?{unless_answered:!0,after:t}:void 0
;function cg(e,t={}){e.dropDeleted();
let[n,{quote:r,signature:i}]=[e.text.value.trim(),e.options]
;if(n.split(/[*_`[]/).length>rg&&/\*|\\|\]\(/.test(n))throw J(`email.tooMuch`);return{text:n,quote:r??!0,signature:i??!0,...e.copies(t)}}
async function lg(e,t,n,r,i=`email`){let a=n.file.value?lm(n.file.value)[0]:void 0
,o=new FormData
;o.append(i,JSON.stringify({response:a,...r}));
for(let e
 of n.files){let t=await dr(e)
;if(!t)throw q(`write.lostFile`,{file:N(e.name)});o.append(`file`,t,e.name||`file`)
}let s={path:{session:t},header:n.header(),file:o,timeoutMs:tg,onProgress(){}}
,c=0
;return pa(()=>hr(e,{...s,token:er.peek()?.token}),e=>{if(e.code===`no_file_store`||e.status===429)throw e;if(c++>=eg)throw J(`unconfirmed`)})}
var ug=e=>e.code===`unread_messages`?m(`refused.unreadReply`):B(e)
;function dg(e,{files:t}){let n=t[Number(e.field?.match(/^file\.(\d+)$/)?.[1])-1]
;return n?`${N(n.name)}: ${B({...e,field:`text`})}`:e.status===422&&/^b?cc$/.test(e.field??``)?J(`email.badCc`):ug(e)}
async function fg(e,{after:t,channel:n},r){let[i,a]=[e.written(`all`),n?.kind===`email`]
;try{if(a&&!await og(e.facts.value.channel))return null;let n={...a?cg(i,e.facts.value.data):i.message,after:t,...sg(e,t),...gm(r)}
,{seq:o}=await lg(`POST /v1/sessions/{session}/messages`,e.session,i,n,a?`email`:`message`)
;return mh(e,o,a&&!i.isEmpty),!0}catch(t){let{code:n,status:r=0}=t instanceof ia?t:{}
;return n===`level_too_low`?null:(e.trouble.value=dt(t,e=>dg(e,i)),r===409&&(e.draft(`began`).value=``),ng.includes(r)&&n!==`message_id_reused`&&(e.draft(`attempt`).value=``),!1)}}
function pg(e){let{isOwnStart:t,channel:n,last:r}=e.facts.value
,i=t&&n!==``
,{data:a}=pt(async()=>i?_a(e.session):null,`${e.session} ${i}`,r?.seq)
;return t&&(!a.value||!!a.value.hides_history)}
var mg=5
;async function hg(e,t,n){let r=[]
,i=``
;for(let t=0
;t<mg&&(t===0||i);t+=1){let t=await T(`GET /v1/threads/{thread}`,{path:{thread:e},query:{through:n,cursor:i}})
;r.push(...t.records),i=t.cursor??``
}let a=r.findIndex(e=>e.session===t)
;return(a<0?r:r.slice(0,a)).reverse()}
function gg({one:e,thread:t}){let n=pg(e)
,{data:r}=pt(()=>hg(t,e.session,n?``:e.through),e.session+n)
;return r.value?.length?_(`nav`,{class:`thread row`,"aria-label":q(`thread.title`),children:[_(`span`,{class:`small-text soft`,children:q(`thread.title`)}),r.value.map(t=>_(M,{bare:!0,small:!0,"aria-current":e.past.value?.session===t.session?`true`:void 0,onClick:()=>e.past.value=t,children:[x(t.started),` `,oe(t.started)]},t.session))]}):null}
var _g={session:``,seq:0,nick:``,status:`active`,at:``,service:``,queue:null,channel:null,agent:null,workbin:null,tags:[],overdue:!1,readable:!0,unread:!1,mentioned:!1,undelivered:!1}
,e_=({status:e})=>e===`active`||e===`wrap_up`
;function t_({mentioned:e,inbox:t,agent:n,unread:r},i){return!!(e||(t?t.unread&&(n??i)===i:r))}
var n_=({status:e,at:t,inbox:n})=>e===`waiting`?t:n?.waiting_since??null
,r_=({at:e,inbox:t})=>t?.last_activity??e
;function i_({waiting:e,open:t}){let n=t.filter(({state:e,agent:t})=>e===`online`||t).map(e=>({...e,status:e.state===`online`?e.agent?`active`:`unassigned`:`wrap_up`}))
;return[...e.map(e=>({...e,status:`waiting`})),...n].map(e=>({..._g,...e,nick:e.nick??``,at:e.since,overdue:!!e.overdue}))}
function a_(e){let{session:t,service:n,queue:r,channel:i=null,tags:a=[],started:o}=e
,s=e.ended?e.state===`closed`?`closed`:`wrap_up`:e.parked?`parked`:`open`
,c=e.inbox?e.inbox.assignee:e.last_agent??e.agents.at(-1)??null
;return{..._g,session:t,service:n,queue:r,channel:i,tags:a,at:o,status:s,agent:c,nick:e.contact.name??``}}
var o_=[`state`,`queue`,`service`,`channel`,`agent`,`unit`,`tag`]
,s_=e=>Object.fromEntries(o_.flatMap(t=>e[t]?[[t,e[t]]]:[]))
,c_=e=>[...o_,`text`].some(t=>e[t])
,l_=[`queued`,`live`,`mentions`,`waiting`,`bot`,`answered`,`snoozed`,`follow_up`]
,u_=3e5
;function d_({desk:e,session:t,name:n,channel:r,class:i,badges:a,wait:o,time:s,children:c}){let l=e.chosen.value===t
;return _(`li`,{class:`listed`,children:[_(`a`,{class:`line ${i} ${l?`here`:``}`,"aria-current":l?`true`:void 0,"data-session":t,...oa({open:t},()=>e.choose(t)),children:[_(rs,{channel:r??void 0}),_(`span`,{class:`name`,children:[_(`b`,{class:`cut`,dir:`auto`,children:n}),a]}),o?_(f_,{...o}):_(`span`,{class:`time`,children:s}),c]}),_(`label`,{class:`select`,children:_(`input`,{type:`checkbox`,"aria-label":Q(`select`,{name:n}),checked:e.bulk.selected.value.includes(t),onChange:({currentTarget:n})=>e.bulk.select([t],n.checked)})})]})}
function f_({since:e,due:t,isOverdue:n}){let r=Date.parse(e)
,i=n?1:(on.value-r)/(t?Date.parse(t)-r:u_)
,a=i>=1?`hot`:i>=2/3?`warm`:``
;return _(I,{children:[_(`span`,{class:`time wait ${a}`,children:tr(oi(e))}),_(`span`,{class:`tide ${a}`,style:{"--t":i.toFixed(2)}})]})}
var p_=({agent:e,workbin:t})=>e?da(e):t?g(t):``
;function m_({session:e,readable:t,status:n,preview:r}){let i=H(null)
,a=t&&!r&&(n!==`follow_up`||R.value||b())
;return W(()=>{let t=a
;return is(e,()=>t).then(e=>{t&&(i.value=e),t&&e?.isSample&&(po.value=!0)
}),()=>{t=!1
}},[e,a,n===`unassigned`,eo.value]),i.value}
function h_({desk:e,entry:t,found:n}){let{session:r,status:i,queue:a,channel:o,preview:s,overdue:c}=t
,l=m_(t)
,u=t.subject||l?.subject
,d=n_(t)
,f=t_(t,e.agent)
,p=e.chosen.value!==r&&e.store.get(`session.${r}.draft.all`)
,m=[a?ha(a):te(t.service),...t.tags.map(w)]
,h=n?.result||t.inbox?.with_bot&&Q(`withBot`)||(n||i===`wrap_up`)&&Q(`status.${i}`)
;return _(d_,{desk:e,session:r,name:A(ci(t.nick)||ci(l?.nick)||n?.alias,r),channel:o,class:`${f?`unread`:``} ${n?`hit`:``}`,wait:d?{since:d,due:t.inbox?.reply_by,isOverdue:c}:null,time:_(`time`,{dateTime:r_(t),children:n?.time??li(r_(t))}),badges:_(I,{children:[t.mentioned?_(`span`,{class:`count mention`,children:Q(`mentioned`)}):f&&_(`span`,{class:`dot on`,children:_(`span`,{class:`unseen`,children:Q(`unread`)})}),t.undelivered&&_(`span`,{class:`overdue`,children:q(`followUp.undelivered`)}),t.action_unknown&&_(`span`,{class:`overdue`,children:q(`followUp.action`)}),c&&_(`span`,{class:`overdue`,children:q(`line.overdue`)})]}),children:[u&&_(`span`,{class:`last subject cut`,dir:`auto`,children:u}),n?.snippets||t.readable&&_(`span`,{class:`last opening cut`,dir:`auto`,children:[p?_(`b`,{class:`draft`,children:[q(`line.draft`),` `]}):s?.from_customer===!1&&_(ln,{size:`small`}),p||s?.from_customer===!1?fs(p||(s?.text??``)):(s??l)?.text]}),_(`span`,{class:`details`,children:[_(es,{channel:o??void 0,bare:!0}),_(`span`,{class:`cut grow`,children:m.filter(Boolean).join(` · `)}),_(`span`,{class:`cut end`,children:[h,($.value!==`mine`||t.agent!==e.agent)&&p_(t)].filter(Boolean).join(` · `)})]})]})}
var g_=`finish`
,__=`finish-menu`
;function e1({one:e}){return _(`span`,{class:`own complete`,children:[_(M,{small:!0,icon:S,"aria-label":q(`finish.go`),disabled:e.isPending(`conclude`),onClick:t1,children:_(`span`,{class:`word`,children:q(`finish.go`)})}),_(y,{id:__,label:q(`finish.long`),icon:re,form:!0,children:_(n1,{one:e})})]})}
var t1=()=>document.querySelector(`#${g_}`)?.requestSubmit()
;function n1({one:e}){let{service:t,disposition:n,phase:r}=e.facts.value
,i=H(``)
,a=function(e){return(D.value?.services.find(t=>t.service===e)?.dispositions??[]).map(e=>({value:e,label:c(e)}))}(t)
,s=e.draft(`result`)
,u=e.draft(`finish`)
,d=e.isPending(`conclude`)
,f=t=>{let n=String(new FormData(t).get(`disposition`)??``).trim()
,r=p(a,n)
;if(t.closest(`[popover]`)?.togglePopover(!!n&&a.length>0&&!r),n&&a.length&&!r){let e=a.map(({label:e})=>N(e)).slice(0,8)
;i.value=q(`finish.unknown`,{name:N(n),names:e.join(`, `)});
return}let o=r?.value??n
,s=String(new FormData(t).get(`note`)??``).trim()
;e.complete({...o?{disposition:o}:{},...s?{note:s}:{}})
}
;return _(`form`,{id:g_,class:`conclude`,onSubmit:e=>{e.preventDefault(),f(e.currentTarget)
},children:[_(ot,{name:`disposition`,label:q(`finish.result`),choices:a,text:s.value,hint:n&&c(n),onText:e=>{s.value=e,i.value=``
},trouble:i.value}),_(v,{label:q(`finish.note`),name:`note`,lines:2,value:u.value,onInput:({currentTarget:e})=>u.value=e.value}),e.hasModel&&_(nf,{session:e.session,note:u,isAutomatic:r===`wrap-up`}),_(M,{type:`submit`,primary:!0,icon:S,disabled:d,children:[d?l(`talk.sending`):q(`finish.go`),` `,_(`kbd`,{children:Y(`finish`)})]}),ni(t)?.inbox&&_(`div`,{class:`row`,children:[_(M,{bare:!0,small:!0,disabled:d,popovertarget:`finish-menu`,onClick:()=>e.complete({dismiss:!0}),children:q(`finish.noReply`)}),_(M,{bare:!0,small:!0,icon:o,disabled:d,popovertarget:`finish-menu`,onClick:()=>e.complete({spam:!0}),children:q(`finish.spam`)})]})]})}
function r1({desk:e,one:t}){let{phase:n,isClosed:r,audience:i,invitedAs:a,service:o,completing:s,inbox:c}=t.facts.value
;return n===`taking`?_(`p`,{class:`done`,children:q(`done.taking`,{name:N(t.name)})}):n===`wrap-up`&&i===`all`&&!a?_(`div`,{class:`done wrap-up`,children:[_(s1,{one:t}),_(`p`,{children:q(`done.file`)}),_(n1,{one:t})]}):s?_(l1,{desk:e,one:t,text:Q(s.outcome===`spam`?`done.spam`:`done.closed`),children:_(M,{disabled:e.pulling.value.has(t.session),onClick:()=>void e.pull(t.session,c?.assignee),children:Q(`undo`)})},`completing`):r?_(I,{children:[_(gf,{desk:e,one:t}),_(o1,{desk:e,one:t})]}):o?_(I,{children:[_(s1,{one:t}),_(c1,{desk:e,one:t})]}):null}
function i1({model:e}){let t=e.events.value.findLast(({type:e})=>e===`delivery_recorded`)
;return t?.type===`delivery_recorded`&&t.outcome===`retrying`}
var a1=e=>!e.written(`all`).isEmpty&&!e.isSending.value
;function o1({desk:e,one:t}){let n={session:t.session}
,{disposition:r,phase:i,mergedInto:a}=t.facts.value
,{error:o,run:s}=ft()
,l=H(null)
,u=de(()=>e.board.value?.follow_ups).value
,d=U(!1)
;d.current||=a1(t);
let f=i===`reading`||$.value===`follow_up`||d.current
,{data:p,problem:m}=pt(async()=>f?T(`GET /v1/follow-ups/{session}`,{path:n}):null,`${f}`,`${u} ${t.model.events.value.length}`)
;if(p.value&&p.value.entry.reason!==`action`)return _(hf,{desk:e,one:t,title:q(`followUp.${i1(t)?`delayed`:p.value.entry.reason}`),reach:m.value?void 0:p.value.reach,problem:m.value?.details,onClose:()=>e.choose(null)});if(a)return _(l1,{desk:e,one:t,text:Q(`done.merged`),children:!e.only&&_(M,{onClick:()=>e.choose(a),children:Q(`merge.open`)})});if(l.value)return _(hf,{desk:e,one:t,reach:l.value,isReopening:!0,onClose:()=>l.value=null});let h=async()=>l.value=await T(`GET /v1/records/{session}/reach`,{path:n})
;return _(I,{children:[_(s1,{one:t}),_(l1,{desk:e,one:t,text:r?q(`done.as`,{result:N(c(r))}):q(`done.done`),children:[!e.only&&!lc(t.model.events.value)&&_(M,{onClick:()=>void s(h),children:Q(`reopen`)}),_(aa,{text:o.value})]})]})}
function s1({one:e}){if(!a1(e))return null;let t=e.written(`all`)
,n=()=>{t.clear(),fr()
}
;return _(`div`,{class:`done row unsent`,role:`status`,children:[_(`div`,{class:`grow`,children:[_(`b`,{children:q(`done.unsent`)}),_(ms,{text:[t.text.value,...t.files.map(({name:e})=>e)].join(`
`),markdown:!0})]}),_(M,{onClick:n,children:l(`talk.throwAway`)})]})}
function c1({desk:e,one:t}){let{session:n}=t
,{parked:r,assigned:i,queue:a,phase:o}=t.facts.value
,s=pt(()=>T(`GET /v1/inbox/{session}`,{path:{session:n}}),n,`${r?.seq} ${i} ${a}`).data.value
,c=s&&[Q(`status.${s.status}`),p_(s)].filter(Boolean).join(` · `)
,l=!!r||s?.status===`parked`
,u=R.value&&!e.only&&(o===`reading`||$.value!==`mine`)
,d=l||u||s?.status===`waiting`&&hp(s)
,f=ri(`inbox`,`watch`,e.isServing)
;return _(l1,{desk:e,one:t,text:r?q(`done.parked`,{due:li(r.due)}):c??``,children:[u&&_(I,{children:[_(M,{bare:!0,title:q(`done.whyLong`),onClick:()=>t.dialog.value=`routing`,children:q(`done.why`)}),_(`a`,{class:`button`,...f,href:`${f.href}?monitor=${n}`,children:q(`done.coach`)})]}),d&&_(M,{primary:o===`reading`,disabled:e.pulling.value.has(n),onClick:()=>void e.pull(n,i),children:l?q(`workbin.resume`):Q(i?`takeOver`:`take`)})]})}
function l1({desk:e,one:t,text:n,children:r}){let i=U(null)
,a=t.facts.value.phase===`done`
;return W(()=>{a&&document.activeElement===document.body&&i.current?.querySelector(`button`)?.focus()
},[]),_(`div`,{ref:i,class:`done row`,children:[_(`span`,{class:`grow`,children:n}),a&&_(u1,{desk:e,one:t,primary:!0}),a&&_(M,{onClick:()=>e.close(t.session),children:q(`done.close`)}),r]})}
function u1({desk:e,one:t,primary:n=!1}){let r=e.conversations.value.get(e.order.value.waiting[0]??``)
,i=e.lists.listed.value.filter(({session:e,status:n})=>e!==t.session&&n===`open`)
,a=i.find(({session:t})=>t===e.lists.near(1))??i[0]
,o=r??(a&&{session:a.session,name:A(a.nick,a.session)})
;return!o||e.only?null:_(M,{primary:n,small:!n,class:`next`,onClick:()=>e.choose(o.session),children:_(`span`,{class:`cut`,children:q(`done.next`,{name:N(o.name)})})})}
var d1=(e,t)=>{switch(e.type){case`queued`:case`offered`:case`away`:case`back`:case`stopped`:return null;case`identified`:return t.events.peek().find(({type:e})=>e===`identified`)?.seq===e.seq?null:sc(e,t);case`joined`:return e.party.role===`customer`?null:sc(e,t);case`concluded`:return e.agent===er.value?.agent?null:sc(e,t);case`disposition`:return sc({...e,code:c(e.code)},t);default:return sc(e,t)}}
,f1=36e5
,p1=8
,m1=720*f1
;function h1(e){let t=new Date(e+2*f1-1).setMinutes(0,0,0)
,n=t=>{let n=new Date(e)
;return n.setDate(n.getDate()+t),n.setHours(p1,0,0,0)}
,r=(8-new Date(e).getDay())%7
;return[t,n(1),n(r>1?r:r+7)]}
var g1=e=>new Date(e-new Date(e).getTimezoneOffset()*6e4).toISOString().slice(0,16)
;function _1({one:e}){return _(y,{label:q(`park.go`),icon:it,worded:!0,children:[_(`p`,{class:`small-text soft`,children:q(`park.hint`)}),h1(on.value).map((t,n)=>_(M,{bare:!0,disabled:e.isPending(`park`),"aria-label":q(`park.until`,{due:li(t,on.value)}),onClick:()=>e.park({due:new Date(t).toISOString()}),children:li(t,on.value)},n)),_(M,{bare:!0,icon:he,onClick:()=>e.dialog.value=`park`,children:q(`park.options`)})]})}
var e0=e=>D.value?.agents.filter(({units:t,disabled:n})=>t.includes(e)&&!n)??[]
;function t0({agent:e,nick:t},n){let r=n.some(n=>n.agent!==e&&[n.agent,n.nick].map(k).includes(k(t)))
;return t&&!r?t:e}
var n0=e=>e.split(/(?:^|[\s(,;])@(?=\S)/).slice(1)
;function r0(e,t){let n=n0(e).map(k).flatMap(e=>{let n=t=>t!==``&&e.startsWith(k(t))&&!/^[-_.@]?[\p{L}\p{N}]/u.test(e.slice(k(t).length))
;return t.filter(({agent:e,nick:t})=>n(e)||n(t)).flatMap(e=>[e.agent,t0(e,t)].filter(n).map(({length:t})=>({agent:e.agent,length:t}))).sort((e,t)=>t.length-e.length)[0]?.agent??[]})
;return[...new Set(n)]}
var i0={mentions:20,words:5}
,a0=(e,t)=>n0(e).slice(0,i0.mentions).flatMap(e=>{let n=e.match(/[\p{L}\p{M}\p{N}]+/gu)?.slice(0,i0.words)??[]
,r=n.map((e,t)=>n.slice(0,t+1).join(` `))
;return r.filter((e,n)=>r.slice(0,n).every(t))})
,o0=e=>/(?:^|[\s(,;])@(\S*|\S+(?: [^\s@]*){1,4})$/.exec(e)?.[1]
,s0=`agent `
,c0=`queue `
,l0=`step `
,u0=e=>(ni(e)?.steps??[]).map(({step:e,title:t})=>({value:l0+e,label:t,group:q(`transfer.step`)}))
,d0=`transfer`
;function f0({one:e}){let t=H(``)
,n=H(``)
,r=e.draft(`transfer`)
,i=H(!0)
,a=H(!1)
,o=sn(t.value,a.value)
,s=tm(D.value,er.value?.agent)
,c=e=>s.filter(({value:t})=>t.startsWith(e))
,l=[...c(c0),...u0(e.facts.value.service),...c(s0)]
,u=l.some(({value:e})=>e.startsWith(l0))
,d=a=>{let o=new FormData(a)
,s=String(o.get(`target`)??``).trim()
,c=p(l,s)??l.find(({value:e})=>e.slice(6).toLowerCase()===s.toLowerCase())
;if(!c){let e=l.map(({label:e})=>N(e)).slice(0,8)
;n.value=q(`transfer.unknown`,{name:N(s),names:e.join(`, `)});
return}let u=function(e,t){return e.startsWith(l0)?{step:e.slice(5),return:t}:e.startsWith(s0)?{agent:e.slice(6)}:{queue:e.slice(6)}}(c.value,i.value)
;e.forget(`transfer`),r.value.trim()&&e.model.thread.post({op:`note`,text:r.value.trim()}),e.model.thread.post({op:`transfer`,...u}),r.value=``,t.value=``,n.value=``,a.closest(`[popover]`)?.hidePopover()
}
;return _(y,{id:d0,label:q(`transfer.go`),icon:ra,worded:!0,form:!0,onToggle:e=>{a.value=e,e||([t.value,n.value]=[``,``])
},children:_(`form`,{class:`transfer`,onSubmit:e=>{e.preventDefault(),d(e.currentTarget)
},children:[_(ot,{name:`target`,label:q(u?`transfer.toOrStep`:`transfer.to`),empty:o,choices:l,text:t.value,onText:e=>{t.value=e,n.value=``
},trouble:n.value}),_(`p`,{class:`availability`,role:`status`,children:p(s,t.value)?.warning}),p(l,t.value)?.value.startsWith(l0)&&_(`label`,{class:`row`,children:[_(`input`,{type:`checkbox`,checked:i.value,onChange:({currentTarget:e})=>i.value=e.checked}),q(`transfer.return`)]}),_(v,{label:q(`transfer.note`),name:`word`,lines:2,value:r.value,onInput:({currentTarget:e})=>r.value=e.value}),e.hasModel&&a.value&&_(nf,{session:e.session,note:r,isAutomatic:!0,isTemporary:!0}),_(M,{type:`submit`,primary:!0,children:q(`transfer.go`)})]})})}
var p0=30
;function m0({inbox:e,unit:t,service:n},r){let i=e?.assignee
,a=(e,t,n,r)=>({value:e,label:t,status:n,request:r})
,o=e0(t).filter(({agent:e})=>e!==r&&e!==i)
,s=D.value?.queues.filter(e=>e.unit===t)??[]
;return[...i===r?[]:[a(r,q(`assign.me`),``,{op:`pull`,...i&&{from:i}})],...o.map(e=>a(e.agent,na(e),hi(e)||(e.state===`signed_out`?q(`invite.signedOut`):``),{op:`transfer`,agent:e.agent})),...s.map(({queue:e})=>a(e,ha(e),q(`assign.queue`),{op:`transfer`,queue:e})),...(ni(n)?.steps??[]).map(({step:e,title:t})=>a(e,t,q(`transfer.step`),{op:`transfer`,step:e}))]}
function h0({one:e,me:t}){let n=H(``)
,r=H(!1)
,i=sn(n.value,r.value,e.facts.value.unit)
,a=e.facts.value.inbox?.assignee
,o=m0(e.facts.value,t)
,s=E(o,n.value).slice(0,p0)
;return _(y,{id:d0,class:`assign`,label:q(`assign.title`),text:a?O(a):q(`assign.go`),icon:an,worded:!0,onToggle:e=>{r.value=e,e||(n.value=``)
},children:[_(`input`,{class:`field`,"aria-label":q(`assign.find`),placeholder:q(`assign.find`),value:n.value,onInput:({currentTarget:e})=>n.value=e.value,onKeyDown:t=>{let[n]=E(o,t.currentTarget.value)
;t.key===`Enter`&&!t.isComposing&&n&&(t.preventDefault(),ie(d0),e.request(n.request))
}}),s.map(({label:t,status:n,request:r})=>_(M,{bare:!0,onClick:()=>e.request(r),children:[_(`bdi`,{class:`cut`,children:t}),` `,_(`span`,{class:`soft small-text`,children:n})]},JSON.stringify(r))),s.length===0&&_(`p`,{class:`soft`,children:i})]})}
function g0({one:e,isServing:t}){return _(y,{label:q(`more.title`),icon:rn,children:[t&&_(M,{bare:!0,onClick:()=>e.close(),children:q(`more.close`)}),_(M,{bare:!0,onClick:()=>e.leave(),children:q(t?`more.leave`:`more.leaveCoaching`)})]})}
function _0({desk:e}){let t=e.order.value.waiting.length
;return e.only?null:_(M,{bare:!0,small:!0,class:`back`,"aria-label":q(`sheet.back`,{count:t}),onClick:()=>e.choose(null,!1),children:[_(un,{class:`back-arrow`}),t||``]})}
function ev({desk:e,one:t,onPerson:n}){let{phase:r,invitedAs:i,inbox:a,isClosed:s,data:c}=t.facts.value
,l=ml(t.facts.value)
,{value:u}=t.model.events
,d=ei(()=>c[`customer.subject`]||ho(u).text,[u])
,f=os(t.model).value.isEmail&&!!c[`customer.subject`]
,p=u[0]?.type===`created`&&!!u[0].forwarded_from
,m={name:``,identifiers:[],channel:co(u),forward:{model:t.model,subject:c[`customer.subject`]??``,through:t.through}}
,E=U(null)
;return W(()=>{up()&&!e.only&&!document.activeElement?.offsetParent&&E.current?.focus()
},[t]),_(`header`,{children:[_(_0,{desk:e}),_(`div`,{class:`grow`,children:[_(`h2`,{class:`cut`,dir:`auto`,tabIndex:-1,ref:E,children:t.name}),!f&&_(`p`,{class:`topic cut`,dir:`auto`,title:d,children:d})]}),f&&_(`p`,{class:`topic subject`,dir:`auto`,title:d,children:d}),_(`div`,{class:`actions`,children:[l&&!a&&_(M,{bare:!0,small:!0,icon:h,iconLabel:q(`invite.go`),title:q(`invite.long`),onClick:()=>t.dialog.value=`invite`}),l&&io(D.value?.channels,m).length>0&&_(M,{bare:!0,small:!0,icon:tn,iconLabel:J(`email.forward`),onClick:()=>e.newMessage.value=m}),l&&a&&!p&&nr(m.channel)?.kind===`email`&&_(M,{bare:!0,small:!0,icon:nn,iconLabel:Q(`merge`),title:Q(`merge.title`),onClick:()=>t.dialog.value=`merge`}),l&&a&&_(h0,{one:t,me:e.agent}),!a&&(l||r===`reading`&&!s&&R.value)&&_(f0,{one:t}),t.canPark&&_(_1,{one:t}),l&&a&&_(M,{bare:!0,small:!0,icon:o,"aria-label":q(`finish.spam`),onClick:()=>t.complete({spam:!0}),children:Q(`spam`)}),l&&_(e1,{one:t}),r===`open`&&i&&_(M,{small:!0,onClick:()=>t.leave(),children:q(`colleague.leave.${i}`)}),r===`open`&&!i&&!a&&_(g0,{one:t,isServing:l})]}),_(M,{small:!0,class:`fold`,icon:rr,iconLabel:q(`person.title`),onClick:n})]})}
function tv({one:e,past:t}){return _(I,{children:[_(`p`,{class:`notice quiet`,children:[_(`span`,{class:`grow`,children:q(`past.title`,{service:te(t.service),day:a(t.started)})}),_(M,{small:!0,onClick:()=>e.past.value=null,children:q(`past.back`)})]}),_(nv,{session:t.session,through:e.through},t.session)]})}
function nv({session:e,through:t}){let n=H(null)
,r=H(``)
;return W(()=>(oc(e,t).then(e=>n.value=e,e=>r.value=e instanceof ia?B(e.details):String(e)),()=>n.peek()?.dispose()),[e]),n.value?_(fo,{model:n.value,describe:d1,through:t}):_(`p`,{class:`roll waits`,role:`status`,children:r.value||q(`past.loads`)})}
var rv=5
,iv=8e3
;function av({one:{model:e},me:t}){let n=e instanceof ue?Object.entries(e.composing.value):[]
,r=new Set([...n.filter(([,e])=>on.value-e<iv).map(([e])=>e),...[...e.typists.value.keys()].flatMap(t=>e.party(t)?.agent??[])])
;r.delete(t);
let i=[...r].map(e=>N(O(e))).join(`, `)
;return _(`div`,{"aria-live":`polite`,children:i&&_(`p`,{class:`notice replying`,children:q(`sheet.replying`,{names:i,count:r.size})})})}
function ov({shown:e,lines:t,isOpen:n}){let r=ah(e.value,t.value)
;return!r&&!n.value?null:_(`div`,{class:`beside`,children:[e.value&&r?_(cs,{content:r}):_(`textarea`,{name:`choices`,class:`field`,dir:`auto`,rows:3,"aria-label":q(`choices.lines`),placeholder:q(`choices.lines`),value:t.value,ref:e=>{e&&!t.peek()&&e.focus()
},onInput:({currentTarget:e})=>{t.value=e.value
}}),_(M,{bare:!0,small:!0,iconLabel:q(`choices.drop`),icon:C,onClick:()=>{e.value=``,t.value=``,n.value=!1
}})]})}
function sv({one:e}){let t=e.written(`all`)
,{macro:n,steps:r}=t
;if(ii(()=>t.followText(),[t.text.value]),W(()=>void(n.steps.length&&fe()),[JSON.stringify(n.steps)]),r.length===0)return null;let i=i=>{t.setMacro({...n,steps:r.filter(e=>e!==i)}),e.trouble.value=``
}
;return _(`div`,{class:`tags macro`,role:`status`,children:[_(`span`,{class:`small-text soft`,children:pc(`macro.also`)}),r.map(t=>{let n=mc(t)
;return _(`span`,{class:`chip ${mm(e,t)?`impossible`:``}`,children:[_(`span`,{class:`cut`,children:mm(e,t)?pc(`macro.impossible`,{step:n}):n}),_(`button`,{type:`button`,"aria-label":pc(`macro.drop`,{step:n}),disabled:e.isSending.value,onClick:()=>i(t),children:_(C,{size:`small`})})]},n)})]})}
var cv=e=>e.match(/(?:^|\n)\/([^\n/]*)$/)?.[1]??null
,lv=(e,t)=>e.replace(/\/[^\n/]*$/,()=>t)
,uv=class{constructor(e,t=``){this.found=K(null),this.at=K(0),this.typed=null,this.answer=Promise.resolve(),this.session=e,this.channel=t
}
look(e){e!==this.typed&&(this.typed=e,this.at.value=0,e===null?this.found.value=null:this.answer=this.ask(e))
}
async take(){return await this.answer,this.found.value?.[this.at.value]}
async ask(e){let{responses:t}=await T(`GET /v1/responses`,{query:{session:this.session,channel:this.channel,q:e}}).catch(()=>({responses:[]}))
;e===this.typed&&(this.found.value=t)
}
}
,dv=`responses`
;function fv(e,t,{isOn:n,takesSteps:r,channel:i=``}){let{text:a,content:o,file:s}=t
,c=ei(()=>new uv(e,i),[e,i])
,l=n?cv(a.value):null
;W(()=>c.look(l),[c,l]);
let u=ei(()=>{let e=!1
,n=!1
,i=async()=>{e=!0,c.look(cv(a.peek()));
let i=await c.take()
;i&&gt(()=>{a.value=lv(a.peek(),i.text),o.value=i.content?JSON.stringify(i.content):``,i.file&&(s.value=JSON.stringify([i.name,i.file])),r&&i.effects&&t.setMacro({steps:hc(i.effects),text:i.text})
}),i&&n&&setTimeout(()=>document.getElementById(`write`)?.closest(`form`)?.requestSubmit()),e=!1,n=!1
}
;return(t,r)=>{r&&e?n=!0:i()
}},[c,a,o,s,n])
,d=c.found.value?.length??0
,f=ge({id:dv,count:d,at:c.at,picks:ps,onPick:u,followsPointer:!0})
;return{finder:c,list:f,onKey:e=>n&&cv(a.peek())!==null&&c.found.peek()?.length!==0&&f.onKey(e)}}
var pv=({effects:e})=>hc(e).map(mc).join(` · `)
;function mv({found:e,list:t,customer:n,channel:r,hasSteps:i}){let a=e[t.active]
;return _(`div`,{class:`responses`,children:[_(`div`,{id:dv,role:`listbox`,"aria-label":q(`responses.title`),class:`found`,children:[e.map((e,n)=>_(`div`,{class:`response`,...t.option(n),children:[_(`b`,{class:`cut`,dir:`auto`,children:e.shortcut??e.name}),_(`span`,{class:`cut soft`,dir:`auto`,children:e.text||i&&pv(e)})]},e.name)),!e.length&&_(`p`,{class:`soft`,children:q(`responses.none`)})]}),a&&_(hv,{one:i?a:{...a,effects:void 0},customer:n,channel:r})]})}
function hv({one:e,customer:t,channel:n}){let{text:r,content:i,file:a,effects:o}=e
,s=n?.capabilities&&ro(r,i,n.capabilities)
;return _(`div`,{class:`preview`,children:[r&&_(`p`,{class:`small-text soft`,children:q(`responses.seen`,{name:t})}),r&&!s&&_(`div`,{class:`message mine last`,children:_(`div`,{class:`what`,children:[_(ms,{text:i?gs(r,i):r,markdown:!n||n.kind===`email`}),i&&_(cs,{content:i}),a&&_(um,{name:a})]})}),n&&_(no,{channel:n,text:r,content:i,hasFile:!!a}),o&&_(`p`,{class:`small-text`,children:`${pc(`macro.also`)} ${pv(e)}`}),_(`p`,{class:`small-text soft how`,children:[_(`kbd`,{children:`↑`}),` `,_(`kbd`,{children:`↓`}),` `,q(`commands.choose`),` `,_(`kbd`,{children:`Enter`}),` `,q(`responses.take`)]})]})}
function gv({one:e,to:t,label:n,isOnly:r}){return _(`label`,{children:[_(`input`,{type:`radio`,name:`audience`,value:t,checked:r||e.to.value===t,onChange:()=>e.to.value=t}),t===`staff`&&_(fi,{size:`small`}),_(`span`,{class:`cut`,children:n})]})}
function _v(e,t,n=[]){let r=n.find(t=>mm(e,t))
,[i]=t.files.flatMap((n,r)=>{let i=!t.deleted.includes(r)&&e.model.files?.check(n).error
;return i?`${N(n.name)}: ${B(i)}`:[]})
;return e.trouble.value=r?pc(`macro.blocked`,{step:mc(r)}):i??``,e.trouble.value!==``}
async function ey(e,t){if(e.isSending.peek())return;let n=e.written(`all`)
,{steps:r,macro:i}=n
;n.text.value.trimEnd()!==t.text&&(n.text.value=t.text),n.setMacro({steps:r,text:t.text,undo:n.keyOf()?i.undo:function(e,t){let{tags:n,queue:r,inbox:i}=e.facts.value
,a={kind:`agent`,value:i?.assignee??e.agent}
;return t.flatMap(({kind:e,value:t})=>e===(n.includes(t)?`remove`:`add`)?[{kind:e===`add`?`remove`:`add`,value:t}]:e===`queue`&&i?[{kind:e,value:r},a]:e===`agent`&&i?[a]:[])}(e,r)});
let a=t.next?[...r.filter(e=>!pm(e)),{kind:t.next,value:``}]:r
;if(_v(e,n,r.length?a:[]))return;let o=!n.isEmpty
,s=o&&t.channel?.kind===`email`
,c=[t.text.trim()||n.content.value||n.choices.value,n.file.value,...n.files]
;if(!((s||c.filter(Boolean).length+(r.length&&a.length)>1)&&await ty(e,t,a)!==null)&&((s&&a.length?await ty(e,t,[]):null)??await ny(e,t,o))){for(let n
 of a)if(_m(e,n,t.after,o),!await iy(e,e.model.thread.outbox.at(-1)?.frame.id??``))return}}
async function ty(e,t,n){let r=e.written(`all`)
;e.isSending.value=!0;
try{if(r.steps.length&&await fe().then(()=>_v(e,r,n)))return!1;let i=await fg(e,t,n)
;if(i!==null||!t.channel?.cc)return i;let a={[so]:r.copies(e.facts.value.data).cc.join(`, `)}
;return await iy(e,e.model.thread.post({op:`data`,set:a}))&&null}finally{e.isSending.value=!1
}}
async function ny(e,{channel:t,after:n},r){let[i,a]=[e.written(`all`),sg(e,n)]
,{macro:o,parts:s}=i
,{text:c,...l}=i.message
,u=t?.kind===`email`&&t.cc&&{cc:i.copies(e.facts.value.data).cc}
,d=c.trimStart()&&e.model.send(c,{audience:`all`,after:n,...l,...a,...u})
,[f,p]=gt(()=>[ry(e,i,`all`,a),{...ph(e,e.lastShown),parts:s}])
,m=(await Promise.all([f,iy(e,d)])).every(Boolean)
;return m&&r&&t?.kind===`email`&&hh(e,p),!m&&o.steps.length&&i.setMacro({...o,isDeleted:!0}),m}
async function ry(e,t,n=`all`,r){let[i,a]=n===`all`&&t.file.value?lm(t.file.value):[]
;return i&&(t.file.value=``),await function(e,t){return th(e,[...eh(e),...t]),rh(e,t)}(e,[...i&&a?[{id:j(),name:a,size:0,response:i}]:[],...t.takeFiles()].map(e=>({...e,audience:n,guard:r}))),iy(e,``)}
function iy({model:e},t){let n=()=>e.thread.outbox.find(({frame:e})=>e.id===t)
,r=n()
;return new Promise(t=>{let i=L(()=>{e.outbox.value;
let[a,o]=[n(),e.files?.uploads.value??[]]
,s=!a&&!!r&&!r.tried||a?.state===`refused`||o.some(({error:e})=>e)
;!s&&(a||o.length>0)||(queueMicrotask(()=>i()),t(!s))
})
})}
function ay({desk:e,one:t,name:n,channel:r}){let{audience:i,inbox:a,unit:o,service:s,phase:c}=t.facts.value
,u=c!==`open`
,d=u||i!==`all`
,{to:f,isPromoted:p}=(function(e,t){let n=H(!1)
,r=t?`staff`:e.to.value
;return ii(()=>{t&&(e.to.value=`staff`),(t||r===`all`)&&(n.value=t)
},[t,e.to.value]),{to:r,isPromoted:n.value&&!t&&r===`staff`}})(t,d)
,m=f===`staff`
,h=r?.kind===`email`&&!m
,v=!m&&t.isSending.value
,y=v&&!h
,b=N(n)
,x=H(!1)
,S=t.written(f)
,G=y?t.written(`ahead`):S
,{text:w,content:ee,choices:te,file:ne,quote:re,files:ie}=S
,{finder:ae,list:oe,onKey:se}=fv(t.session,S,{isOn:!m,takesSteps:!0})
,T=!m&&S.steps.length>0
,ce=ae.found.value
,ue=as(r)
,g=m?null:ue
,de=r?.templates.length&&!m?()=>t.dialog.value=`template`:void 0
,fe=m?void 0:ah(ee.value,te.value)
,pe=t.canPark&&!m&&!g
,me=!!a&&pe
,D=m&&(a||ni(s)?.inbox)
;la(e=>D?[``,...a0(w.value,e)]:[],o);
let he=D?e0(o).filter(({agent:t})=>t!==e.agent):[]
,_e=function(e,t){let n=H(``)
,r=t.length>0?document.querySelector(`#write`):null
,i=r?.value===e.value?r.selectionStart:e.value.length
,a=n.value===e.value?void 0:o0(e.value.slice(0,i))
,o=a===void 0?[]:E(function(e,t){if(!e.includes(` `))return t;let n=k(e)
;return e.endsWith(` `)&&t.some(({agent:e,nick:t})=>e===n||k(t)===n)?[]:t.filter(({nick:t})=>` ${k(t)}`.includes(` ${n}${e.endsWith(` `)?` `:``}`))}(a,t).map(e=>({...e,value:e.agent,label:e.nick||e.agent})),a).slice(0,rv)
,s=n=>{r&&n&&(r.setRangeText(`${t0(n,t)} `,i-(a?.length??0),i,`end`),e.value=r.value,c.moveTo(0))
}
,c=ge({id:`mentions`,count:o.length,picks:({key:e})=>e===`Enter`||e===`Tab`,onPick:e=>s(o[e]),onDismiss:()=>n.value=e.value})
;return{onKey:e=>o.length>0&&!e.isComposing&&!e.altKey&&c.onKey(e),suggestions:o.length>0&&_(`div`,{id:`mentions`,class:`menu choices`,role:`listbox`,"aria-label":q(`mention.title`),children:o.map((e,t)=>_(`div`,{...c.option(t),children:[_(`bdi`,{children:e.label}),` `,_(`span`,{class:`soft small-text`,children:e.agent})]},e.agent))}),list:c.activeId?{id:`mentions`,row:c.activeId}:void 0}}(w,he)
,et=r0(w.value,he).map(O).join(`, `)
,tt=U(null)
,L=e=>{tt.current=e,document.getElementById(`write`)?.closest(`form`)?.requestSubmit(),tt.current=null
}
,nt=function(e,t){let[n,r]=[e.draft(`began`),e.written(`all`)]
,{isEmpty:i}=r
;return ii(()=>{n.value=i?``:n.value||String(e.lastShown),t&&r.isEmpty===!!r.options.firstCc&&r.change({firstCc:r.isEmpty?void 0:r.cc(e.facts.value.data)})
}),()=>Math.min(Number(n.value)||1/0,e.lastShown)}(t,r?.kind===`email`)
,rt=ei(nt,[t.dialog.value])
,it=U(!1)
,X=()=>it.current?document.activeElement===document.body:e.wantsToWrite
;ii(()=>{let e=document.getElementById(`write`)
;X()&&e?.focus(),it.current||=!!e
},[h]);
let at=oe.activeId?{id:dv,row:oe.activeId}:_e.list
,j=h&&!up()?J(`email.hint`):l(`write.hint`)
,ot=e=>{if(t.fresh.value=void 0,t.trouble.value=``,x.value=!1,document.getElementById(`write`)?.focus(),!m)return void ey(t,{text:e,channel:r,after:nt(),next:tt.current});if(_v(t,S))return;w.value=``;
let n=r0(e,he)
;e&&(a||u||n.length>0)?t.model.thread.post({op:`note`,text:e,mentions:n}):e&&t.model.send(e,{audience:f}),ie.length&&ry(t,S,f)
}
,st=e=>{v||(S.removeFile(e),t.trouble.value=``)
}
,ct=e=>{(!v||y)&&G.addFiles(e),document.getElementById(`write`)?.focus()
}
;return _(`div`,{class:`writes`,children:[g&&_(ga,{obstacle:g,onTemplate:de}),t.hasModel&&!ce&&!u&&_(tf,{one:t,onSend:m||g?void 0:ot}),ce&&_(mv,{found:ce,list:oe,customer:b,channel:r,hasSteps:!0}),p&&_(`p`,{class:`notice`,role:`alert`,children:q(`write.yours`,{name:b})}),_(av,{one:t,me:e.agent}),_e.suggestions,_(hs,{id:`write`,class:m?`whispers`:``,draft:G.text,onKey:e=>{if(_e.onKey(e)||se(e)||h&&!e.altKey&&!e.ctrlKey&&!e.metaKey)return!0;if(ps(e)&&(g||e.target.closest(`form`)?.reportValidity()===!1))return e.preventDefault(),!0;let t=e.isComposing?void 0:ll(e)?.name
;return!(t===`sendAndPark`&&pe)&&!(t===`sendAndComplete`&&me)?!1:(e.preventDefault(),L(t===`sendAndPark`?`snooze`:`complete`),!0)},keepsDraft:!0,box:h?(e,n)=>_(sf,{draft:S,hint:j,isSending:v,takesFocus:X,onKey:e,onInput:n,id:`write`,label:l(`write.label`),channel:t.facts.value.channel,model:t.model,list:at,isReply:!0,onRemove:()=>t.trouble.value=``}):void 0,list:at,disabled:g===`optedOut`,hint:m?q(he.length?`mention.hint`:`write.whisperHint`):j,hasFiles:ie.length>S.deleted.length||T,onSend:ot,onTyping:n=>{m||e.socket.send({op:`typing`,session:t.session,on:n})
},before:_(I,{children:[_(`div`,{class:`row`,children:[_(`fieldset`,{class:`switch`,children:[_(`legend`,{class:`unseen`,children:q(`write.to`)}),!d&&_(gv,{one:t,to:`all`,label:q(`write.toCustomer`,{name:b})}),_(gv,{one:t,to:`staff`,label:q(`write.toColleagues`),isOnly:d})]}),_(`span`,{class:`grow`}),m&&_(`span`,{class:`small-text soft cut`,children:et?q(`mention.notifies`,{names:et}):q(`write.unseen`,{name:b})})]}),!m&&_(ts,{model:t.model,channel:r,data:t.facts.value.data,children:r?.cc&&_(lf,{one:t})}),re.value&&!m&&_(`div`,{class:`row quoting`,children:[_(ss,{model:t.model,seq:Number(re.value)}),_(M,{bare:!0,small:!0,icon:C,iconLabel:J(`quote.drop`),onClick:()=>re.value=``})]})]}),after:_(I,{children:[y&&_(`p`,{class:`soft cut`,children:w.value}),!m&&_(ov,{shown:ee,lines:te,isOpen:x}),!m&&_(dm,{file:ne}),!m&&_(sv,{one:t}),!h&&_(_s,{files:y?[...ie,...G.files]:ie,onRemove:st}),_(aa,{text:t.trouble.value}),r&&!m&&!h&&!g&&_(I,{children:[_(no,{channel:r,text:w.value,content:fe,hasFile:ne.value!==``||ie.length>0}),_(uo,{channel:r,text:w.value,content:fe})]}),_(`div`,{class:`row tools`,children:[!g&&!u&&!h&&_(ls,{model:t.model,onFiles:ct,low:!0}),!m&&!h&&g!==`optedOut`&&_(I,{children:[_(M,{bare:!0,small:!0,icon:pn,iconLabel:q(`responses.open`),onClick:()=>{ce||(w.value+=w.value?`
/`:`/`),document.getElementById(`write`)?.focus()
}}),_(M,{bare:!0,small:!0,iconLabel:q(`choices.open`),icon:en,"aria-pressed":x.value,onClick:()=>x.value=!x.value})]}),de&&!g&&_(M,{bare:!0,small:!0,icon:le,iconLabel:J(`template.title`),onClick:de}),_(`span`,{class:`grow small-text soft cut key-hint`,children:!d&&!pe&&!g&&q(m?`write.back`:`write.how`,{key:Y(`whisper`)})}),pe&&_(M,{bare:!0,small:!0,class:`send-and-park`,title:Y(`sendAndPark`),onClick:()=>L(`snooze`),children:_(`span`,{class:`cut`,children:q(`park.send`)})}),me&&_(M,{bare:!0,small:!0,class:`send-and-park`,title:Y(`sendAndComplete`),onClick:()=>L(`complete`),children:_(`span`,{class:`cut`,children:q(`finish.send`)})}),_(M,{type:`submit`,primary:!0,small:!0,class:`send`,disabled:g!==null,children:[m?q(`write.whisper`):l(v?`talk.sending`:`write.send`),` `,_(fn,{mirror:!0})]})]})]})}),r&&t.dialog.value===`template`&&_(to,{templates:r.templates,onSend:e=>t.model.thread.post({op:`send`,...e,after:rt,...sg(t,rt)}),onClose:()=>t.dialog.value=null})]})}
var oy={transfer:`transfer.go`,conclude:`finish.go`,leave:`more.leave`,close:`more.close`,pull:`assign.me`,accept:`offer.accept`,consult:`invite.go`,end_consult:`colleague.remove`,park:`park.go`,tags:`tags.title`}
;function sy(e,{frame:t}){return t.op===`send`?ug(e):t.op===`consult`||t.op===`transfer`?cm(e):B(e)}
function cy(e){let t=oy[e.frame.op]
;return _o(e)??(t?q(t):e.frame.op)}
var ly=`conversation-tags`
;function uy({desk:e,one:t,onPerson:n}){let{model:r}=t
,{service:i,queue:a,phase:o,thread:s,audience:c,data:l,wasMentioned:d,isClosed:f,customer:p}=t.facts.value
,m=lo(r)
;{let e=t
,{last:n,customer:r,inbox:i,channel:a}=e.facts.value
,o=(i||a)&&n?.by===r?n.seq:0
;W(()=>{let t=requestAnimationFrame(()=>{let t=document.querySelector(`.sheet .log [data-seq="${o}"]`)
,n=t?.closest(`.roll`)
;!t||!n||e.pinned.peek()||t.clientHeight<n.clientHeight/2||t.getBoundingClientRect().top>=n.getBoundingClientRect().top||(n.dispatchEvent(new Event(`scroll`)),t.scrollIntoView(),n.dispatchEvent(new Event(`scroll`)))
})
;return()=>cancelAnimationFrame(t)},[o])
}let h=o===`open`&&c===`all`
,E=e=>{t.to.value=`all`,t.draft(`quote`).value=String(e),document.getElementById(`write`)?.focus()
}
,{name:v}=t
,y=ml(t.facts.value)
,b=y&&t.facts.value.inbox?.reply_due
,x=r.events.value.some(e=>e.by===p&&(e.type===`message`||e.type===`notice`&&e.kind===`file`))
,S=()=>t.dialog.value=null
,G=$.value===`all`&&!e.isActive(t.session)&&u.value.q
,w=[i&&te(i),a&&ha(a)].filter((e,t,n)=>e&&n.indexOf(e)===t)
;return _(`section`,{class:`sheet`,"aria-label":q(`sheet.title`,{name:v}),children:[_(ev,{desk:e,one:t,onPerson:n}),_(`div`,{class:`about`,children:[_(es,{channel:t.facts.value.channel}),m?.kind===`email`&&_(`bdi`,{class:`address cut`,children:ns(m.address)}),l[`system.spam_suspected`]&&_(`b`,{class:`suspected`,title:J(`email.spamWhy`),children:J(`email.spam`)}),et(l)&&x&&_(`span`,{class:`left-message`,children:q(`sheet.leftMessage`)}),_(`span`,{class:`soft cut`,children:w.join(`, `)}),_(fy,{desk:e,one:t}),_(`span`,{class:`grow`}),b&&_(`span`,{class:`soft`,children:q(`sheet.replyDue`,{due:li(b)})})]}),G&&_(rp,{one:t,q:G}),s&&_(gg,{one:t,thread:s}),t.past.value?_(tv,{one:t,past:t.past.value}):_(fo,{model:r,describe:o===`reading`?sc:d1,canWrite:h||!!t.facts.value.completing,onQuote:h&&m?.capabilities?.quotes?E:void 0,Below:t.hasModel?rf:void 0,prefersText:!!G,unread:t.fresh.value,pinned:t.pinned.value,through:t.through,children:[_(dc,{model:r}),_(tc,{model:r,explain:sy,describeWrite:cy,onEdit:(e,n)=>t.writeAgain(e,n),actions:e=>_(hy,{one:t,entry:e})}),_(uc,{model:r,explain:B})]}),!t.past.value&&_(af,{desk:e,one:t}),_(gy,{desk:e,one:t}),o!==`open`&&_(r1,{desk:e,one:t}),(o===`open`||d&&!f)&&_(dy,{desk:e,one:t,channel:m}),y&&t.dialog.value===`invite`&&_(_d,{one:t,onClose:S}),y&&t.dialog.value===`park`&&_(ff,{one:t,onClose:S}),y&&m&&t.dialog.value===`merge`&&_(_f,{desk:e,one:t,address:m.address,onClose:S}),t.dialog.value===`routing`&&_(ep,{session:t.session,name:v,onClose:S})]})}
function dy({desk:e,one:t,channel:n}){let r=(nr(t.facts.value.channel)?.kind??`email`)===`email`
;return n===void 0&&r?_(`p`,{class:`done`,children:Q(`loading`)}):_(ay,{desk:e,one:t,name:t.name,channel:n??null})}
function fy({desk:e,one:t}){let{tags:n,unit:r,phase:a,isClosed:o,completing:s}=t.facts.value
,c=a===`open`||a===`wrap-up`||!!s
;return _(cc,{id:ly,label:q(`tags.title`),addLabel:q(`tags.add`),tags:n,available:i(r),onChange:c?e=>t.request({op:`tags`,...e}):o?n=>V(`POST /v1/sessions/{session}/tags`,{path:{session:t.session},body:{id:j(),...n}}).then(()=>t.readLateEvents()).catch(t=>e.trouble.value=dt(t)):void 0})}
var py=[410,413,422]
,my=[`already_answered`,`unread_messages`]
;function hy({one:e,entry:t}){let{state:n,tried:r,frame:i,refusal:a}=t
;return i.op===`send`?n===`refused`&&!py.includes(a?.status??0)?_(M,{small:!0,onClick:()=>e.model.resend(t),children:q(my.includes(a?.code??``)?`pending.anyway`:`pending.again`)}):n!==`sending`||r?null:_(M,{bare:!0,small:!0,onClick:()=>e.writeAgain(e.model.withdraw(t),t),children:q(`pending.back`)}):null}
function gy({desk:e,one:t}){let{closesAt:n,phase:r,here:i,customer:a,email:o,inbox:s,parked:c}=t.facts.value
,l=n?Math.max(0,(Date.parse(n)-on.value)/1e3):0
;return mi.value?r===`open`?s&&c?_(`p`,{class:`notice quiet`,children:[_(`span`,{class:`grow`,children:q(`done.parked`,{due:li(c.due)})}),_(M,{bare:!0,small:!0,onClick:()=>void e.pull(t.session,s.assignee),children:q(`workbin.resume`)}),_(u1,{desk:e,one:t})]}):hl(t.facts.value)?_(`p`,{class:`notice quiet`,children:[_(`span`,{class:`grow`,children:[_(`b`,{children:[Q(`withBot`),`.`]}),` `,Q(`withBot.hint`)]}),_(M,{bare:!0,small:!0,onClick:()=>void e.pull(t.session,null),children:Q(`takeOver`)})]}):gl(t.facts.value)?_(`p`,{class:`notice overdue`,children:[_(d,{}),q(`sheet.overdue`,{name:N(t.name)})]}):n?_(`p`,{class:`notice`,children:q(`sheet.closes`,{time:tr(l)})}):i.get(a)?.away?_(`p`,{class:`notice quiet`,children:[_(o?tn:fi,{}),q(o?`sheet.awayEmail`:`sheet.away`,{name:N(t.name),email:N(o?.address??``)})]}):null:null:_(`p`,{class:`notice`,role:`status`,children:[_(_i,{}),_(`span`,{children:[_(`b`,{children:q(`lost.since`,{time:gr(gi.value)})}),` `,q(`lost.writeOn`)]})]})}
function _y(e){let t={name:``,identifiers:[]}
;return io(D.value?.channels,t).length===0?[]:[{group:`others`,label:J(`new.title`),icon:me,run:()=>e.newMessage.value=t}]}
var e2=[`break`,`lunch`,`after call work`,`training`]
;function t2(e){let t={break:`reason.break`,lunch:`reason.lunch`,"after call work":`reason.after`,training:`reason.training`,no_answer:`reason.noAnswer`}
;return Object.hasOwn(t,e)?q(t[e]):e}
var n2=()=>D.value?.reasons.length?D.value.reasons:e2
;function r2({desk:e,onCommands:t}){let{value:n}=e.own
,{value:r}=e.wanted
,i=n?.state===`ready`
,a=e.socket.state.value===`connected`&&!r
,o=(r??n?.state)===`ready`?q(`own.ready`):q(`own.notReady`)
,s=!i&&n?.reason&&!r?`: ${t2(n.reason)}`:``
,c=b()?tt(e.agent):void 0
,l=c?hi(c):``
,u=!i&&l||`${o}${s}`
,d=H(!1)
,f=H(!1)
;return _(`header`,{children:[_(`span`,{class:`own`,children:[_(M,{id:`ready`,small:!0,"aria-pressed":i,title:q(i?`own.rest`:`own.go`),onClick:()=>{pd(),e.go(i?`not_ready`:`ready`)
},children:[_(`span`,{class:`dot ${i&&a?`on`:``}`}),_(`span`,{class:`cut`,children:a||!n?_(`b`,{children:u}):q(`own.unsure`,{state:u})})]}),_(y,{label:q(`own.menu`),icon:re,children:[_(M,{bare:!0,onClick:()=>void e.go(`ready`),children:q(`own.ready`)}),n2().map(t=>_(M,{bare:!0,onClick:()=>void e.go(`not_ready`,t),children:[q(`own.notReady`),`: `,t2(t)]},t)),c&&_(M,{bare:!0,onClick:()=>d.value=!0,children:l||q(`away.go`)}),_(M,{bare:!0,onClick:()=>f.value=!0,children:q(`own.notifications`)})]})]}),d.value&&_(pf,{agent:e.agent,onClose:()=>d.value=!1}),f.value&&_(cp,{onClose:()=>f.value=!1}),_(`span`,{class:`grow`}),_y(e).map(({label:e,run:t})=>_(M,{bare:!0,small:!0,icon:mt,iconLabel:q(`list.compose`),onClick:t},e)),_(M,{bare:!0,small:!0,class:`commands`,icon:dn,onClick:t,children:[_(`span`,{class:`unseen`,children:q(`commands.title`)}),_(`kbd`,{children:Y(`commands`)})]})]})}
function i2({desk:e}){let{state:t,reason:n}=e.own.value??{}
;return t!==`not_ready`||n!==`no_answer`?null:_(`div`,{class:`no-answer`,role:`alert`,children:[_(`p`,{children:q(`own.noAnswer`)}),_(M,{small:!0,disabled:e.wanted.value!==null,onClick:()=>void e.go(`ready`),children:q(`own.go`)})]})}
var a2=()=>document.getElementById(`write`)?.focus()
;function o2(e,t){return[...function(e,t){let{value:n}=e.current
;if(!n)return[];let{phase:r,inbox:a}=n.facts.value
,s=ml(n.facts.value)
;return[s&&{group:`here`,label:q(a?`assign.title`:`transfer.long`),icon:ra,key:`transfer`,run:()=>ie(`transfer`)},s&&{group:`here`,label:q(`write.toColleagues`),icon:fi,key:`whisper`,run:()=>function(e){let{value:t}=e.current
;t&&(t.to.value=t.to.value===`staff`?`all`:`staff`),a2()
}(e)},(s||r===`wrap-up`)&&{group:`here`,label:q(`finish.long`),icon:S,key:`finish`,run:s2},...(function(e){let{value:t}=e.facts
,n=ml(t)&&!t.inbox
,r=(t.phase===`open`||t.phase===`wrap-up`)&&i(t.unit).length>0
,a=n?t.consults.filter(({agent:e})=>e):[]
;return[n&&{label:q(`invite.long`),icon:h,key:`invite`,run:()=>e.dialog.value=`invite`},e.canPark&&{label:q(`park.long`),icon:fa,key:`park`,run:()=>e.dialog.value=`park`},r&&{label:q(`tags.add`),icon:_n,key:`tag`,run:()=>ie(`conversation-tags`)},...a.flatMap(t=>md(e,t)).map(({label:e,run:t})=>({label:e,run:t,icon:an}))].filter(e=>e!==!1).map(e=>({...e,group:`here`}))})(n),s&&!!a&&{group:`here`,label:q(`finish.spam`),icon:o,run:()=>n.complete({spam:!0})},s&&!a&&{group:`here`,label:q(`more.close`),icon:C,run:()=>n.close()},r===`open`&&!a&&{group:`here`,label:q(s?`more.leave`:`more.leaveCoaching`),icon:_e,run:()=>n.leave()},{group:`here`,label:q(`person.long`),icon:cn,key:`person`,run:()=>t.showPerson()},r===`done`&&{group:`here`,label:q(`done.close`),icon:C,run:()=>e.close(n.session)}].filter(e=>e!==!1)}(e,t),...function(e,t){let[n]=e.offers.value
,r=n?A(n.nick,n.session):``
;return[n!==void 0&&{group:`self`,label:q(`offer.acceptWhom`,{name:r}),icon:S,key:`accept`,run:()=>e.accept(n)},n!==void 0&&{group:`self`,label:q(`offer.declineWhom`,{name:r}),icon:C,key:`decline`,run:()=>e.decline(n)},{group:`self`,label:q(`own.toggle`),icon:it,key:`ready`,run:()=>function(e){e.go(e.own.value?.state===`ready`?`not_ready`:`ready`)
}(e)},...n2().map(t=>({group:`self`,label:`${q(`own.notReady`)}: ${t2(t)}`,icon:it,run:()=>void e.go(`not_ready`,t)})),...Object.keys(dd).filter(e=>e!==fd.value).map(e=>({group:`self`,label:q(`sound.${e}`),icon:pi,run:()=>function(e){fd.value=e,ud.set(`loudness`,e),rd(dd[e])
}(e)})),{group:`self`,label:q(`keys.title`),icon:en,key:`keys`,run:t.showKeys},{group:`self`,label:q(`own.signOut`),icon:fn,run:()=>void ir()}].filter(e=>e!==!1)}(e,t),...function(e){let t=t=>()=>{let n=e.lists.near(t)
;n&&e.choose(n)
}
,n=e.held.value.map(t=>{let{last:n}=t.facts.value
,r=n?`, ${n.text.slice(0,60)}`:``
;return{group:`others`,label:`${t.name}${r}`,icon:sa,run:()=>e.choose(t.session)}})
;return[{group:`others`,label:q(`keys.next`),icon:re,key:`next`,run:t(1)},{group:`others`,label:q(`keys.previous`),icon:ua,key:`previous`,run:t(-1)},...n,...e.lists.assigned.value.map(({session:t,nick:n,subject:r})=>({group:`others`,label:[A(n,t),r].filter(Boolean).join(`, `),icon:sa,run:()=>e.choose(t)})),...lp.map(e=>({group:`others`,label:Q(`view.go`,{name:Q(`view.${e}`)}),icon:en,run:()=>X(dp(e),{step:!0})}))]}(e),..._y(e),...function(e){let t=e.lists.assigned.value.filter(({status:e})=>e===`parked`)
,n=(t,n)=>({session:r,nick:i})=>({group:`others`,label:q(t,{name:A(i,r)}),icon:n,run:()=>void e.pull(r)})
;return[...t.map(n(`workbin.resumeWhom`,fa)),...gp(e).map(n(`pull.takeWhom`,it))]}(e)]}
function s2(){let e=document.getElementById(g_)
;e?.contains(document.activeElement)?t1():e?.checkVisibility()?e.querySelector(`input`)?.focus():ie(__)
}
function c2({name:e,nth:t},n,r){let i={commands:r.showCommands,write:a2,part:l2}
;if(i[e])return i[e](),!0;if(e===`nth`&&t){let e=n.lists.near(t,!0)
;return e&&n.choose(e),e!==void 0}let a=o2(n,r).find(({key:t})=>t===e)
;return a?.run(),a!==void 0}
function l2(){let e=[document.querySelector(`.line.here`)?`.line.here`:`#ready`,`.roll`,`#write`,`.side button, .side input`].map(e=>document.querySelector(e)).filter(e=>e?.checkVisibility())
;e[(e.findIndex(e=>e?.closest(`aside, .roll, .composer`)?.contains(document.activeElement))+1)%e.length]?.focus()
}
function u2({desk:e}){return e.trouble.value?_(`p`,{class:`toast`,role:`alert`,children:[e.trouble.value,_(M,{bare:!0,small:!0,icon:C,iconLabel:q(`trouble.close`),onClick:()=>e.trouble.value=``})]}):null}
function d2({one:e}){let{nick:t,contact:n,data:r}=e.facts.value
,{name:i}=e
,a=Object.entries(n).filter(([e,n])=>e!==`name`||n!==t)
;return _(`section`,{class:`contact-section`,children:[_(`div`,{class:`row who`,children:[_(ca,{name:i,class:`big`}),_(`div`,{class:`grow`,children:[_(`h2`,{dir:`auto`,children:i}),_(f2,{facts:e.facts.value})]})]}),_(`dl`,{class:`facts`,children:[...a,...Object.entries(r)].map(([e,t])=>_(rl,{name:e,value:t},e))})]})}
function f2({facts:{identity:e,link:t}}){let n=e!==``||t?.verified
;return _(`p`,{class:`small-text soft row`,children:[n?_(at,{size:`small`,class:`proved`}):_(cn,{size:`small`}),_(`span`,{class:`cut`,children:e?q(`person.proved`,{identity:N(e)}):q(n?`person.verified`:`person.said`)})]})}
function p2({desk:e,one:t}){let{link:n,nick:r,unit:i,contact:a,data:o,phase:s,channel:c,invitedAs:l,isClosed:u,inbox:d}=t.facts.value
,{session:f}=t
,p=t.through!==``
,m=p||!R.value?f:``
,h=pg(t)
,E=R.value||p&&!u&&!h
,v=`${n?.seq} ${d?.assignee} ${s===`reading`}`
,y=_c(n?.contact_id??f,m,v,E)
,b=n?.previous
,{value:S}=y.profile.data
,G=c!==``&&!S&&(!E||!!y.profile.problem.value)
,{data:w}=pt(async()=>G?_a(f):null,`${f} ${G}`)
,ee=w.value?.address
,te=ee?[{kind:`channel`,scope:c,value:ee,verified:!1}]:[]
,ne={name:S?.attributes.name??r,identifiers:S?.identifiers??te,channel:c}
;return _(nl,{contact:y,conversation:{session:f,name:t.name,unit:i,attributes:a,isOwnStart:h&&!E,revision:JSON.stringify([n?.seq,y.profile.data.value?.version,o])},status:_(f2,{facts:t.facts.value}),actions:_(ao,{recipient:ne,onOpen:t=>e.newMessage.value=t}),rareActions:!l&&(s!==`reading`||R.value)&&_(oo,{session:f,name:t.name,isOnChannel:c!==``,revision:u}),readOnly:!p&&!R.value,selected:t.past.value?.session,onOpen:n=>{m?t.past.value=n:e.choose(n.session)
},children:[ee&&_(rl,{name:`channel`,value:ns(ee)}),Object.entries(o).map(([e,t])=>_(rl,{name:e,value:t},e)),b&&_(tl,{label:q(`person.previous`),children:[O(b.agent),`, `,x(b.at)]})]})}
function m2({one:e}){let{here:t,me:n,consults:r}=e.facts.value
,i=[...t.values()].filter(({role:e})=>e!==`flow`)
;if(i.length===0)return null;let a=({role:t,nick:n})=>t===`customer`?A(n,e.session):n??``
;return _(`section`,{children:[_(`h2`,{children:q(`people.title`)}),_(`ul`,{class:`people`,children:[i.map(t=>_(`li`,{class:h2(t)?`unseen-by-customer`:``,children:[_(ca,{name:a(t),highlighted:t.party===n,...t.role===`bot`?{icon:mr}:{}}),_(`span`,{class:`grow cut`,dir:`auto`,children:t.party===n?q(`people.you`):a(t)}),_(`span`,{class:`small-text soft`,children:function(e,t){if(e.away)return q(`people.away`);if(t.model.typists.value.has(e.party))return q(`people.writes`);let n=t.facts.value.consults.find(({agent:t})=>t===e.agent)
;return n?q(`people.${n.mode}`):e.audience===`supervisors`?q(`people.watches`):h2(e)?q(`people.coaches`):e.role===`customer`?ac(t.model):e.party===t.facts.value.me?q(`people.youAnswer`):q(e.role===`bot`?`people.bot`:`people.answers`)}(t,e)}),ml(e.facts.value)&&r.filter(({agent:e})=>e===t.agent).map(t=>_(hd,{one:e,consult:t},t.consult))]},t.party)),r.filter(({agent:e})=>!e).map(t=>_(gd,{one:e,consult:t},`invitation ${t.consult}`))]})]})}
var h2=({audience:e=`all`})=>e!==`all`
;function g2({desk:e,one:t,isOpen:n,onClose:r}){let{phase:i,isClosed:a,service:o,audience:s}=t.facts.value
;return _(`aside`,{tabIndex:0,class:`side ${n?`open`:``}`,"aria-label":q(`person.title`),children:[_(M,{bare:!0,small:!0,class:`fold`,icon:C,iconLabel:q(`person.close`),onClick:r}),i!==`taking`&&o?_(p2,{desk:e,one:t}):_(d2,{one:t}),i===`open`&&s===`all`&&!!D.value?.actions?.length&&_(of,{one:t},t.session),i===`open`&&ni(o)?.assist&&_(ef,{one:t}),!a&&_(m2,{one:t}),(!e.isActive(t.session)||$.value===`all`)&&!e.only&&_(ip,{one:t})]})}
var _2=()=>new URLSearchParams(location.hash.slice(1)).get(`session`)?.trim().toLowerCase()||null
,e4=K(_2())
;addEventListener(`hashchange`,()=>e4.value=_2());
function t4({desk:e,session:t}){W(()=>ea(()=>e.socket.lastReceivedAt),[e]);
let n=H(!1)
,{value:r}=e.current
,i=e.offers.value.find(e=>e.session===t)
;return _(`div`,{class:`staff desk embedded`,children:[_(`main`,{children:[r&&!i?_(`div`,{class:`panel`,"data-phase":r.facts.value.phase,"data-session":t,children:[_(uy,{desk:e,one:r,onPerson:()=>n.value=!n.value}),_(g2,{desk:e,one:r,isOpen:n.value,onClose:()=>n.value=!1})]}):_(`section`,{class:`sheet wide`,"aria-label":q(`empty.title`),children:_(`div`,{class:`empty`,children:i?_(`ul`,{"aria-label":q(`offer.title`),children:_(fl,{offer:i,rings:!0,onAccept:()=>e.accept(i),onDecline:()=>e.decline(i)})}):_(`p`,{role:`status`,children:q(`embedded.notYours`)})})}),_(u2,{desk:e})]}),e.newMessage.value&&_(cf,{desk:e,recipient:e.newMessage.value}),_(`footer`,{class:`status ${mi.value?``:`lost`}`,children:[_(`h1`,{class:`unseen`,children:`Holdfast`}),_(`span`,{class:`grow`}),_(_t,{state:e.socket.state.value})]})]})}
var n4=5e3
,r4=6e4
,i4=[`pointermove`,`pointerdown`,`keydown`,`focus`]
,a4=Date.now()
;for(let e
 of i4)addEventListener(e,()=>a4=Date.now());
var o4=()=>!document.hidden&&Date.now()-a4<r4
;function s4(e,t){a4=Date.now();
let n=!1
,r=()=>{(n=!o4())||e()
}
,i=()=>{n&&r()
}
,a=setInterval(r,t)
;for(let e
 of i4)addEventListener(e,i);
return()=>{clearInterval(a);
for(let e
 of i4)removeEventListener(e,i)
}}
var c4=20
,l4=100
,u4=n4/4
;async function d4(e,t){let n={entries:[],cursor:``,partial:!1}
;for(let r=0
;r<t.pages;r+=1){let r=await T(`GET /v1/inbox`,{query:{...e,cursor:n.cursor,limit:50}})
;if(n.entries.push(...r.entries),n.partial||=r.partial,n.cursor=r.cursor??``,!n.cursor)break;t.notBefore=Math.max(t.notBefore,Date.now())+u4
}return n}
var f4=class extends ut{constructor(e){let t={pages:c4,notBefore:0}
;super(()=>(t.notBefore=0,Promise.all(e.map(e=>d4(e,t))))),this.entries=F(()=>this.data.value?.flatMap(({entries:e})=>e)??[]),this.hasMore=F(()=>!!this.data.value?.some(({cursor:e})=>e)),this.scan=t
}
async readMore(e=!1){this.hasMore.peek()&&(this.scan.pages=Math.max(this.scan.pages+c4,e?l4:0),await this.load())
}
}
,p4=[`waiting`,`answered`,`filing`,`finished`]
;function m4({phase:e,since:t}){return e===`done`?`finished`:e===`wrap-up`?`filing`:t||e===`taking`?`waiting`:`answered`}
var h4={waiting:(e,t)=>g4(e.since??`~`,t.since??`~`),answered:(e,t)=>g4(t.last?.at??``,e.last?.at??``),filing:(e,t)=>g4(e.last?.at??``,t.last?.at??``),finished:(e,t)=>g4(t.doneAt,e.doneAt)}
,g4=(e,t)=>e<t?-1:+(e>t)
;function _4({desk:e,one:t,brief:n}){let{last:r,since:i,phase:a,customer:o,invitedAs:s,channel:c}=t.facts.value
,{value:l}=t.unread
,{name:u}=t
,d=t.model.typists.value.has(o)
,f=r?.by===t.facts.value.customer
,p=ei(()=>r?f?ds(r):fs(r.text):``,[r,f])
,m=e.chosen.value===t.session||a===`done`?``:t.unsent
,h=m||(d?q(`line.writes`):a===`taking`?q(`line.taking`):p)
,E=_(`span`,{class:`last cut ${d?`writes`:``}`,dir:`auto`,children:[m&&_(`b`,{class:`draft`,children:[q(`line.draft`),` `]}),h]})
,v=gl(t.facts.value)
;return _(d_,{desk:e,session:t.session,name:u,channel:c,class:`${n?`brief`:``} ${l?`unread`:``}`,wait:i&&!n?{since:i,isOverdue:v}:null,time:r&&li(r.at),badges:_(I,{children:[l>0&&_(`span`,{class:`count`,children:[l,_(`span`,{class:`unseen`,children:[` `,q(`line.unread`,{count:l})]})]}),_(es,{channel:c,bare:!0}),v&&_(`span`,{class:`overdue`,children:q(`line.overdue`)}),s&&_(`span`,{class:`invited ${s}`,children:q(`invite.${s}`)}),n&&E]}),children:!n&&E})}
function e3({title:e,class:t,children:n,count:r=n.length}){return n.length===0?null:_(`section`,{class:t,"aria-label":e,children:[_(`h2`,{children:[_(`b`,{children:e}),` `,r]}),_(`ul`,{children:n})]})}
var t3=[`waiting`,`answered`,`filing`]
,n3=8e3
,r3=(e,t)=>t.flatMap(t=>e.conversations.value.get(t)??[])
;function i3({session:e,name:t,facts:n}){let{service:r,queue:i,channel:a,assigned:o,tags:s,overdue:c,phase:l}=n.value
,u=l===`done`?`closed`:l===`wrap-up`?`wrap_up`:`active`
;return{..._g,session:e,nick:t,service:r,queue:i,status:u,channel:a||null,agent:o||null,tags:[...s],overdue:!!c}}
function a3({desk:e,part:t,chats:n}){return _(e3,{class:t,title:q(`list.${t}`),children:n.map(n=>_(_4,{desk:e,one:n,brief:t!==`waiting`},n.session))})}
function o3({desk:e,calm:{order:t,handlers:n}}){let r=t3.flatMap(n=>r3(e,t[n])).map(i3)
;return ii(()=>{e.lists.liveRows.value=r
}),_(`div`,{class:`live-chats`,...n,children:t3.map(n=>_(a3,{desk:e,part:n,chats:r3(e,t[n])},n))})}
var s3=t(async()=>(await P(async()=>{let{default:e}=await import(`./review-Review.js`)
;return{default:e}},__vite__mapDeps([45,1,2,46]),import.meta.url)).default)
,c3=200
;function l3(e,{agent:t=``,queue:n=``}){let r=t&&b()?[{view:`parked`,agent:t}]:[]
;return{mine:[{view:e,agent:t}],team:[{view:`waiting`,queue:n},{view:`unattended`,queue:n},...r],open:[{view:e,agent:t,queue:n},...r],snoozed:[{view:`parked`,agent:t}],follow_up:[{view:e}]}[e]}
function u3({desk:e,view:t,calm:{order:n,handlers:r}}){let{value:i}=u
,a=t===`mine`&&(i.agent??e.agent)===e.agent
,o=function(e,t,n){let r=l3(t,u.value)
,i=ei(()=>n?e.lists.mine:new f4(r),[JSON.stringify(r)])
,a=de(()=>_p(e)[t]).value
,o=()=>n||e.bulk.selected.peek().length>0||Date.now()<i.scan.notBefore||void i.load()
;return W(()=>(e.lists.readRest=()=>i.readMore(!0),i.load(),n?void 0:()=>i.cancel()),[i,n||e.lists.revision.value]),W(()=>{let e=t===`follow_up`||!a||i.entries.peek().length===0
;i.data.peek()&&(o4()||e&&!document.hidden)&&o()
},[a]),W(()=>s4(o,n4),[i]),i}(e,t,a)
,s=function(e){let t=U(void 0)
,{value:n}=e.lists.assigned
;return t.current=[...n,t.current].find(t=>t?.mentioned&&t.session===e.chosen.value),t.current?[t.current,...n]:n}(e)
,c=H(a?c3:50)
,l=e=>function(e,t){let{nick:n,subject:r,preview:i,queue:a,service:o,tags:s}=e
,c=e.agent??e.workbin?.match(/^agent:(.*)/)?.[1]
,l=t.state===`late`&&e.status===`waiting`&&ar(e.at).heat===`hot`
,u=t.state===`overdue`&&e.overdue
,d=l||u?t.state:e.status
,f={tag:s.find(e=>e===t.tag),state:d,queue:a,service:o,agent:c,channel:e.channel??`web`,unit:ni(o)?.unit}
,p=[n,r,i?.text,a&&ha(a),c&&O(c),...s.map(w)]
,m=k(t.text??``).split(/\s+/)
;return o_.every(e=>!t[e]||t[e]===f[e])&&m.every(e=>k(p.join(` `)).includes(e))}(e,i)
,d=t===`open`&&R.value?e.board.value:null
,f=d?i_(d).filter(l):[]
,p=d&&i.tag?i_(d).length:0
,m=[...f,...a?s:o.entries.value]
,h=t3.flatMap(e=>n[e])
,E=function(e,t){let n=e=>Date.parse(n_(e)??e.inbox?.last_activity??``)||0
,r=[...new Map(e.map(e=>[e.session,e])).values()].sort((e,t)=>n(e)-n(t))
;return l_.map(e=>[e,r.filter(n=>function(e,t){return t&&e.mentioned?`mentions`:e.status===`open`?n_(e)?`waiting`:e.inbox?.with_bot?`bot`:`answered`:e.status===`parked`?t&&e.unread?`waiting`:`snoozed`:e.status===`follow_up`?`follow_up`:e.status===`waiting`?`queued`:`live`}(n,t)===e)]).filter(([,e])=>e.length>0)}(function(e,t){let n=U(t)
,r=[...t]
,i=new Set(e.bulk.selected.value)
;for(let{session:e}
of t)i.delete(e);
return n.current.forEach((t,n)=>{i.delete(t.session)&&!e.isActive(t.session)&&r.splice(n,0,t)
}),n.current=r,r}(e,m).filter(e=>l(e)&&!h.includes(e.session)),a)
,v=E.flatMap(([,e])=>e)
,y=r3(e,a?n.finished:[]).filter(e=>l(i3(e))&&!v.some(({session:t})=>t===e.session))
,b=[...v,...y.map(i3)]
;ii(()=>{e.lists.viewRows.value=b
});
let x=(a||!!d)&&r3(e,h).some(e=>l(i3(e)))
,S=E.some(([,e])=>e.length>c.value)
,G=S||o.hasMore.value
,ee=()=>{c.value+=50,S||o.readMore()
}
,te=({session:t},n)=>n<c.value||t===e.chosen.value
;return _(`div`,{class:`scroll`,...r,children:[E.map(([t,n])=>_(e3,{class:`entries`,title:Q(`group.${t}`),count:n.length,children:n.filter(te).map(t=>_(h_,{desk:e,entry:t},t.session))},t)),G&&_(M,{bare:!0,small:!0,class:`more`,onClick:ee,children:Q(`more`)}),_(a3,{desk:e,part:`finished`,chats:y}),_(d3,{listing:o,view:t,isEmpty:b.length===0&&!G&&!x,omitted:d?d.more.waiting+d.more.open+p:0}),t===`follow_up`&&_(s3,{})]})}
function d3({listing:e,view:t,isEmpty:n,omitted:r}){let[i,a]=[e.data.value,e.problem.value]
;if(a)return _(aa,{text:ne()?dt(a):``});let o=[n&&Q(i?c_(u.value)?`empty.filtered`:`empty.${t}`:`loading`),e.hasMore.value&&Q(`checked`,{count:e.entries.value.length}),i?.some(({partial:e})=>e)&&Q(`partial`),r>0&&Q(`omitted`,{count:r})]
;return _(`p`,{class:`remarks`,"aria-live":`polite`,children:o.filter(Boolean).join(` `)})}
var f3=[`late`,`overdue`,`waiting`,`active`,`wrap_up`,`open`]
;function p3(){let[e,t]=[u.value,function(){let{queues:e=[],services:t=[],channels:n=[],agents:r=[],units:a=[]}=D.value??{}
,o=$.value!==`mine`||R.value
;return{state:f3.map(e=>({value:e,label:Q(`status.${e}`,{time:sr(si.value)})})),queue:e.map(({queue:e})=>({value:e,label:ha(e)})),service:t.map(({service:e})=>({value:e,label:te(e)})),channel:[{value:`web`,label:Q(`filter.web`)},...n.map(({channel:e})=>({value:e,label:pe(e)}))],agent:o?r.map(e=>({value:e.agent,label:na(e)})):[],unit:a.map(({unit:e,title:t})=>({value:e,label:t||e})),tag:i().map(e=>({value:e,label:w(e)}))}}()]
,n=e.text??``
,r=()=>X({...dp(`all`),q:n.trim()},{step:!0})
;return _(I,{children:[_(`div`,{class:`find`,role:`search`,children:[_(dn,{}),_(`input`,{type:`search`,dir:`auto`,"aria-label":Q(`search`),placeholder:Q(`search`),value:n,onInput:({currentTarget:e})=>X({text:e.value}),onKeyDown:e=>e.key===`Enter`&&!e.isComposing&&r()}),_(y,{label:Q(`filter`),icon:mn,class:`bare`,form:!0,lazy:!0,children:_(`form`,{children:o_.filter(e=>t[e].length>(e===`tag`?0:1)).map(n=>n===`agent`&&ae.value?_(ti,{label:Q(`filter.agent`),choices:t.agent,chosen:O(e[n]??``),onChange:e=>X({agent:e})},n):_(v,{label:Q(`filter.${n}`),emptyLabel:Q(`filter.any`),choices:t[n],value:e[n]??``,onChange:({currentTarget:e})=>X({[n]:e.value})},n))})})]}),_(`div`,{class:`chips`,children:[o_.filter(t=>e[t]).map(n=>{let r=t[n].find(({value:t})=>t===e[n])?.label??(n===`agent`?O:String)(e[n]??``)
;return _(`button`,{type:`button`,class:`chip`,"aria-label":Q(`filter.remove`,{label:r}),onClick:()=>X({[n]:``}),children:[r,_(C,{size:`small`})]},n)}),o_.some(t=>e[t])&&_(sp,{}),n!==``&&_(M,{small:!0,icon:dn,onClick:r,children:Q(`search.all`)})]})]})}
function m3({desk:e,onCommands:t}){let n=$.value===`contacts`?`mine`:$.value
;ii(()=>e.bulk.clear(),[n]);
let{value:r}=e.offers
,i=function(e){let t=H(!1)
,n=U(e.order.peek())
,r=U(void 0)
,{value:i}=e.order
;n.current=t.value?function(e,t){let n=new Set(p4.flatMap(e=>t[e]))
,r=new Set(p4.flatMap(t=>e[t]))
,i=i=>[...e[i].filter(e=>n.has(e)),...t[i].filter(e=>!r.has(e))]
;return{waiting:i(`waiting`),answered:i(`answered`),filing:i(`filing`),finished:i(`finished`)}}(n.current,i):i;
let a=()=>{clearTimeout(r.current),t.value=!1
}
,o=()=>{clearTimeout(r.current),r.current=setTimeout(a,n3),t.value=!0
}
;W(()=>a,[]);
let s={onPointerMove:o,onPointerLeave:a,onFocusIn:o,onFocusOut:a}
;return{order:n.current,handlers:s}}(e)
;return _(`aside`,{class:`lines`,"aria-label":q(`list.title`),children:[_(`h1`,{class:`unseen`,children:q(`list.title`)}),_(r2,{desk:e,onCommands:t}),_(`p`,{class:`unseen`,role:`alert`,children:r[0]&&dl(r[0],`notify.offer`)}),_(h3,{desk:e}),_(em,{desk:e}),_(i2,{desk:e}),_(g3,{desk:e}),_(`ul`,{class:`offers`,"aria-label":q(`offer.title`),children:r.map((t,n)=>_(fl,{offer:t,rings:n===0,onAccept:()=>e.accept(t),onDecline:()=>e.decline(t)},t.reservation))}),_(o3,{desk:e,calm:i}),n===`all`?_(tp,{desk:e}):_(I,{children:[_(p3,{}),_(u3,{desk:e,view:n,calm:i},n)]}),_(mf,{desk:e})]})}
function h3({desk:e}){let t=[...e.held.value.filter(({facts:e})=>gl(e.value)).map(({name:e})=>q(`sheet.overdue`,{name:N(e)})),...e.lists.unread.value.map(({nick:e,session:t})=>q(`notify.reply`,{name:N(A(e,t))}))]
;return _(`p`,{class:`unseen`,"aria-live":`assertive`,children:t.join(` `)})}
function g3({desk:e}){let t=({model:e})=>e.outbox.value.some(({state:e,frame:t})=>e===`refused`&&t.kind!==`read`)||e.files?.uploads.value.some(({error:e})=>e)
,n=[...e.conversations.value.values()].filter(n=>!n.isHeld&&n!==e.current.value&&t(n))
;return _(`div`,{class:`rejected`,"aria-live":`assertive`,children:n.map(({session:t,name:n})=>_(M,{small:!0,icon:d,onClick:()=>e.choose(t),children:_(`span`,{class:`cut`,children:q(`list.rejected`,{name:N(n)})})},t))})}
var _3=2
,e6=({frame:e})=>e.op===`send`||e.op===`note`
;function t6({desk:e}){let{value:t}=e.own
,n=t?.load??0
,r=t?.work?.map(({work:e,weight:t})=>`${N(e)} (${t})`).join(`, `)
,i=[...e.conversations.value.values()].reduce((e,{model:t})=>e+t.outbox.value.filter(e6).length,0)
,a=[...e.board.value?.queues??[]].sort((e,t)=>t.waiting-e.waiting).slice(0,_3)
;return _(I,{children:[t&&_(`span`,{children:[_(`b`,{children:n}),` `,q(n===t.busy?`status.room`:`status.load`,{capacity:t.capacity??0})]}),r&&_(`span`,{class:`cut`,children:q(`status.external`,{names:r})}),a.map(({queue:e,waiting:t,longest_since:n})=>_(`span`,{children:[ha(e),`:`,` `,t?q(`status.line`,{count:t,time:n?tr(oi(n)):``}):q(`status.nobody`)]},e)),!mi.value&&_(I,{children:[i>0&&_(`span`,{children:q(`status.unsent`,{count:i})}),_(`button`,{type:`button`,class:`keys`,onClick:()=>e.socket.probe(),children:q(`status.try`)})]}),ed.value&&fd.value!==`off`&&_(`span`,{class:`mute`,children:q(`status.mute`)})]})}
function n6({desk:e}){let t=e.own.value?.state===`ready`
,n=e.lists.listed.value.length>0||Object.values(_p(e)).some(Boolean)
,r=e.board.value?.queues.reduce((e,{waiting:t})=>e+t,0)
,[i]=e.offers.value
;return i?_(`section`,{class:`sheet wide`,"aria-label":q(`empty.title`),children:_(`div`,{class:`empty`,children:[_(i6,{}),_(`h2`,{children:dl(i,`title.offer`)}),_(`p`,{children:q(`empty.offer`,{key:Y(`accept`)})})]})}):_(`section`,{class:`sheet wide`,"aria-label":q(`empty.title`),children:_(`div`,{class:`empty`,children:[_(i6,{}),_(`h2`,{children:r?q(`empty.queued`,{count:r}):q(n||r===void 0?`empty.some`:`empty.nobody`)}),_(`p`,{children:q(t?`empty.ready`:`empty.notReady`)}),!t&&e.own.value&&_(M,{primary:!0,onClick:()=>{pd(),e.go(`ready`)
},children:q(`own.go`)})]})})}
function r6({desk:e,session:t}){let{value:n}=e.visits.reading
,r=n?.problem.value
,i=e.lists.entryOf(t)
,a=i?.readable===!1
,o=r?.code===`session_erased`?`erased`:`gone`
,s=i?A(i.nick,t):Q(`conversation`)
;return _(`section`,{class:`sheet wide`,"aria-label":s,children:[_(`header`,{children:[_(_0,{desk:e}),_(`h2`,{class:`cut`,dir:`auto`,children:s})]}),_(`div`,{class:`empty`,children:[_(`p`,{role:`status`,children:Q(a?`unreadable`:r||!n?o:`loading`)}),a&&_(M,{primary:!0,disabled:e.pulling.value.has(t),onClick:()=>void e.pull(t),children:Q(`take`)})]})]})}
var i6=()=>_(`svg`,{class:`kelp`,viewBox:`0 0 320 190`,width:`320`,height:`190`,"aria-hidden":`true`,children:[_(`path`,{class:`sea`,d:`M20 20c20 0 20 5 40 5s20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5`}),_(`path`,{class:`leaf`,d:`M159 121Q154 110 142 105Q148 117 159 121zM161 109Q172 109 182 98Q168 99 161 109zM163 96Q158 85 145 79Q151 92 163 96zM165 82Q177 81 186 70Q172 72 165 82zM165 67Q159 57 146 53Q154 65 165 67zM164 51Q175 48 182 35Q169 40 164 51zM161 33Q163 22 155 11Q154 25 161 33zM135 127Q126 122 116 127Q126 132 135 127zM125 111Q133 105 134 93Q125 100 125 111zM118 93Q111 85 99 85Q107 94 118 93zM115 73Q126 72 131 61Q120 64 115 73zM117 53Q124 45 121 34Q114 43 117 53zM186 128Q188 119 180 110Q178 122 186 128zM194 114Q204 117 214 109Q202 107 194 114zM199 97Q196 87 185 82Q189 94 199 97zM201 79Q211 78 216 67Q205 70 201 79zM198 60Q202 51 195 42Q192 53 198 60z`}),_(`path`,{class:`rock`,d:`M108 186c-3-15 18-26 50-26 34 0 57 10 54 26z`}),_(`path`,{class:`stem`,d:`M160 150C150 118 176 86 160 30M160 150C128 128 108 92 118 50M160 150C196 130 206 96 198 58`}),_(`path`,{class:`stem`,d:`M160 150C156 160 136 156 126 172M160 150C160 162 148 162 145 178M160 150C164 160 184 156 194 172M160 150C160 162 172 162 175 178M160 150C161 162 159 168 160 180`})]})
,a6=5e3
,o6=K(!1)
,s6=F(()=>!ae.value||o6.value||$.value===`open`||$.value===`all`)
;function c6(e){e.state.peek()===`connected`&&e.send({op:`follow`,what:`board`,parts:s6.peek()?[`queues`,`waiting`,`open`]:[`queues`]})
}
var l6
;async function u6(){let{services:e,revision:t}=D.peek()??{}
;if(!e?.some(rt)||t&&t===l6)return;let n=await T(`GET /v1/workbins`,{query:ae.peek()?{agents:`none`}:{}}).catch(()=>null)
;n&&([di.value,l6]=[n.workbins,t])
}
async function d6({socket:e,lists:t,board:n}){let r=ae.peek()&&n.peek()!==null
;r&&(c6(e),await f(Math.random()*a6),e.state.peek()!==`connected`)||(await fe(),r||c6(e),await u6(),t.refresh(r?[0]:void 0))
}
var f6=50
,p6=({session:e},t)=>({path:{session:e},body:{id:j(),...t}})
,m6=async e=>(await V(`POST /v1/sessions/{session}/pull`,p6(e,e.agent?{from:e.agent}:{})),Q(`done.taken`))
;async function h6({session:e,status:t,agent:n,readable:r}){if(!r||t===`follow_up`)return;let i=await T(`GET /v1/inbox/{session}`,{path:{session:e}})
;if((i.status===`active`||i.inbox&&i.agent)&&i.agent!==n)throw new g6(Q(`failed.taken`,{name:N(O(i.agent??``))}));if(t===`parked`&&(i.status===`waiting`||i.status===`open`))throw new g6(Q(`failed.woken`))}
var g6=class extends Error{}
;async function _6(e,t,n){let r=n?{due:new Date(z.now()+n).toISOString()}:null
,i=e.status===`parked`?await lb(e):r
;if(!i)return!1;try{return await V(`POST /v1/sessions/{session}/park`,p6(e,{...i,workbin:`agent:${t}`})),!0}catch(t){if(t instanceof ia&&(t.code===`not_async`||e.inbox&&t.code===`no_target`))return!1;throw t}}
var eb=({target:e,label:t},n)=>async r=>{let i=N(t)
;await h6(r);
let a=!r.inbox||r.status===`parked`
;return`agent`in e&&a&&await _6(r,e.agent,n)?Q(r.inbox?`done.assigned`:`done.moved`,{name:i}):(await V(`POST /v1/sessions/{session}/transfer`,p6(r,e)),Q(`agent`in e?r.inbox?`done.assigned`:`done.offered`:`done.transferred`,{name:i}))}
,tb=e=>async t=>(await V(`POST /v1/sessions/{session}/tags`,p6(t,{add:[e]})),Q(`done.tagged`,{name:w(e)}))
;async function nb(e,t){let{seq:n}=await cb(e)
,r={path:{session:e.session},query:{from:Math.max(0,n-f6)}}
,{events:i}=await T(`GET /v1/sessions/{session}/events`,r)
;return(i.find(({at:e})=>Date.parse(e)>t)?.seq??n+1)-1}
async function rb(e,t,n){await h6(e);
let[r,i]=[!!e.inbox,e.seq||await nb(e,t)]
;return await V(`POST /v1/sessions/{session}/conclude`,p6(e,{...n,after:i,...r&&{undoable:r}})),r}
var ib=e=>async(t,n)=>t.status===`follow_up`?(await V(`POST /v1/follow-ups/{session}/dismiss`,{path:{session:t.session}}),Q(`done.dismissed`)):await rb(t,n,e?{disposition:e}:{})?{text:Q(`done.closed`)}:Q((await cb(t).catch(()=>null))?.state===`online`?`done.left`:`done.closed`)
,ab=async(e,t)=>e.status===`follow_up`?ib(``)(e,t):await rb(e,t,{spam:!0})?{text:Q(`done.spam`)}:Q(`done.spam`)
,ob=async e=>{try{await V(`POST /v1/sessions/{session}/pull`,p6(e,{}))
}catch(t){if(!(t instanceof ia&&t.code===`already_closed`))throw t;let n={path:{session:e.session},header:{"Idempotency-Key":j()},body:{}}
,{session:r}=await V(`POST /v1/records/{session}/reopen`,n)
,i=e.agent?{agent:e.agent}:e.queue&&{queue:e.queue}
;i&&e.agent!==er.peek()?.agent&&await V(`POST /v1/sessions/{session}/transfer`,p6({...e,session:r},i))
}return Q(`done.undone`)}
,sb=e=>async({session:t,seq:n},r)=>e({...await T(`GET /v1/inbox/{session}`,{path:{session:t}}),seq:n},r)
,cb=({session:e})=>T(`GET /v1/sessions/{session}`,{path:{session:e}})
;async function lb(e){let{seq:t}=await cb(e)
,{parked:n}=await T(`GET /v1/records/{session}`,{path:{session:e.session}})
;return n&&Date.parse(n.due)>z.now()?{after:t,due:n.due,on_due:n.on_due}:null}
function ub(e){let{code:t}=e
;return t===`unread_messages`?Q(`failed.unread`):t===`not_assigned`||t===`not_in_session`?Q(`failed.notYours`):t===`session_closed`||t===`session_stopped`?Q(`failed.ended`):t===`no_target`?Q(`failed.target`):B(e)}
var db=4
,fb=class{constructor(e){this.selected=K([]),this.results=K([]),this.total=K(0),this.running=Promise.resolve(),this.selectedAt=0,this.seen=new Map,this.rows=e
}
get isRunning(){return this.results.value.length<this.total.value}
clear(){this.selected.value=[],this.isRunning||(this.total.value=0)
}
select(e,t){let[n,r]=[new Set(e),new Set(this.selected.value)]
;r.size===0&&(this.selectedAt=z.now(),this.seen.clear());
for(let{session:e,seq:t}
of this.rows())n.has(e)&&!r.has(e)&&this.seen.set(e,t);
let i=this.selected.value.filter(e=>!n.has(e))
;this.selected.value=t?[...i,...e]:i
}
run(e,t,n=1){this.results.value=[],this.total.value=e.length;
let r=e.map(e=>({...e,seq:this.seen.get(e.session)??e.seq})).values()
,{selectedAt:i}=this
;return this.seen.clear(),this.selectedAt=z.now(),this.running=Promise.all(Array.from({length:n},()=>this.runEach(r,e=>t(e,i)))),this.running}
async undo(){this.total.value=Math.min(this.total.value,this.results.value.length+1),await this.running;
let e=this.results.value.filter(({isUndoable:e})=>e).map(({entry:e})=>e)
;e.length>0&&await this.run(e.reverse(),ob,db)
}
async runEach(e,t){for(let n
 of e){if(!this.isRunning)return;let e=await t(n).then(e=>typeof e==`string`?{entry:n,isDone:!0,text:e}:{entry:n,isDone:!0,...e,isUndoable:!0},e=>({entry:n,isDone:!1,text:e instanceof g6?e.message:dt(e,ub)}))
;this.results.value=[...this.results.value,e],e.isDone&&this.select([n.session],!1)
}}
}
;function pb(e,t){if(e.awaitsUploads.peek())return;let n=t=>e.facts.value.phase===`open`&&e.model.outbox.value.some(({frame:e,state:n})=>e.op===`send`&&n===t)
,r=()=>n(`refused`)||!!e.model.files?.uploads.value.some(({error:e})=>e)
,i=()=>!r()&&(e.isSending.value||n(`sending`)||!!e.draft(`uploads`).value||!!e.model.files?.uploads.value.length)
,a=()=>{r()?e.trouble.value=q(`finish.fileFailed`):t()
}
;if(!gn(i)){gn(a);
return}let o=q(`finish.uploading`)
;e.trouble.value=o,e.awaitsUploads.value=!0;
let s=L(()=>{i()||queueMicrotask(()=>{s(),e.awaitsUploads.value&&(e.awaitsUploads.value=!1,[o,``].includes(e.trouble.value)&&(e.trouble.value=``,a()))
})
})
}
var mb=30
,hb=3e3
,gb=5
,_b=[`created`,`message`,`message_edited`,`message_deleted`,`attachment_pending`,`attachment_failed`,`delivery_recorded`,`delivery_status`,`resend_requested`,`queued`,`assigned`,`left`]
,e8=class{constructor(e){this.since=K(null),this.isOutdated=!1,this.isReading=!1,this.read=e
}
async refresh(){if(this.isOutdated=!0,!this.isReading){this.isReading=!0;
for(let e=0
;this.isOutdated&&e<=gb;){await new Promise(t=>setTimeout(t,e?hb:mb)),this.isOutdated=!1;
try{this.since.value=await this.read(),e=0
}catch{this.isOutdated=!0,e+=1
}}this.isReading=!1
}}
}
,t8=async e=>(await T(`GET /v1/sessions/{session}`,{path:{session:e}})).waiting_since??null
,n8=[`inbox_changed`,`completing`,`completion_canceled`,`closed`,`parked`,`tags_changed`,`transferred`]
,r8=class{constructor(e,t,n){this.fresh=K(void 0),this.past=K(null),this.dialog=K(null),this.trouble=K(``),this.isSending=K(!1),this.awaitsUploads=K(!1),this.pinned=K(0),this.reportedSeen=0,this.seen=K(0),this.next=pl,this.session=e,this.store=t.store,this.agent=t.agent,this.source=K(n),this.to=K(this.draft(`to`).value?`staff`:`all`),this.to.subscribe(e=>this.draft(`to`).value=e===`staff`?e:``),this.desk=t;
let r=z.now()
,i=()=>n!==`record`&&!this.next.inbox&&!this.next.isClosed
,a=new e8(async()=>i()&&(t.conversations?.peek().has(e)??!0)?(t.waitingSince??t8)(e):null)
,o=o=>{n!==`record`&&Date.parse(o.at)>=r&&(n8.includes(o.type)&&t.lists?.refresh(),this.next.phase===`open`||this.next.phase===`wrap-up`)&&(this.source.value=`own`),o.type===`linked`&&o.relation===`merged_from`&&function(e,t,n){for(let r
 of[`all`,`staff`]){let[i,a]=[new fh(e.store,`session.${t}.draft`,r),e.written(r)]
;if(!i.parts.some(Boolean))continue;let o=uh(a.cc(n),i.cc({}))
;i.quote.value=``,a.restore(i.parts),r===`all`&&a.change({cc:o}),i.clear()
}}(this,o.linked_session,this.next.data),o.type===`created`&&o.reopens&&n!==`record`&&function(e,t){let n=`session.${t}.draft`
,r=t=>e.store.get(`${n}.${t}`)
;if(!(r(`all`)||r(`files.all`))||r(`attempt`))return;let i=new fh(e.store,n)
;i.quote.value=``,e.written(`all`).restore(i.parts),i.clear()
}(this,o.reopens),ui(o)&&t.rechecks?.soon(e);
let s=o.type===`message_redacted`&&o.field?this.model.eventList:[o]
;this.next=s.reduce((e,n)=>function(e,t,n){switch(t.type){case`created`:{let{service:e,channel:r=``,contact:i={},data:a={},identity:o=``,unit:s=``,thread:c=``}=t
,l=(t.by_staff??a[`system.started_by`])===n
;return{...pl,service:e,channel:r,unit:s,thread:c,contact:i,data:a,identity:o,isOwnStart:l}}case`joined`:return au(e,t.party,n);case`left`:return ou(e,t,n);case`away`:case`back`:return{...e,here:uu(e.here,t.party,{away:t.type===`away`})};case`message`:return su(e,t);case`notice`:return lu(e,t);case`attachment_pending`:return su(e,{...t,type:`message`,text:t.name??``});case`message_edited`:return tu(e,t.of,t.text,t.seq);case`message_deleted`:return tu(e,t.of,``);case`message_redacted`:return t.field?e:nu(e,t);case`reaction`:return t.emoji?{...e,last:{seq:t.seq,text:t.emoji,at:t.at,by:t.by??0}}:e;case`data`:return{...e,data:du(e.data,t.set,t.removed)};case`delivery_target_added`:return t.kind===`email`?{...e,email:{target:t.target,address:t.address??``}}:e;case`delivery_target_removed`:return t.target===e.email?.target?{...e,email:null}:e;case`note`:return t.mentions?.includes(n)?{...e,mention:t.seq,wasMentioned:!0}:e;case`transferred`:return e.inbox&&`step`in t.to?eu({...e,inbox:null,parked:null},t.at):e;case`idle_alert`:return{...e,closesAt:t.closes_at};case`queued`:return{...e,queue:t.queue};case`assigned`:return ru(e,t,n);case`disposition`:return{...e,disposition:t.code};case`closed`:{let t=e.phase===`open`?`wrap-up`:e.phase
;return{...e,isClosed:!0,phase:t,since:null,closesAt:null,parked:null,overdue:null,completing:null}}case`concluded`:{let r=t.agent===e.assigned?{...e,assigned:``}:e
;return t.agent===n?eu(r,t.at):r}case`stopped`:return eu(e,t.at);case`identified`:case`consult_requested`:case`consult_offered`:case`consult_offer_ended`:case`consult_accepted`:case`consult_ended`:case`parked`:case`unparked`:case`inbox_changed`:case`seen`:case`completing`:case`completion_canceled`:case`linked`:case`rule_applied`:case`action`:case`tags_changed`:case`follow_up_resolved`:case`reply_deadline_missed`:return iu(e,t,n);default:return t.type,e}}(e,n,t.agent),this.next),i()&&(o.type===`notice`?o.kind===`file`||o.kind===`url`:_b.includes(o.type))&&a.refresh()
}
;this.model=n===`record`?nc(e,{onEvent:o}):t.socket.open(e,{serverStarts:n===`assigned`,onEvent:o});
let s=F(()=>this.model.events.value.length?this.next:pl)
;this.facts=F(()=>n===`record`?{...s.value,phase:`reading`,isClosed:!0}:function(e,t){if(e.invitedAs===`consult`)return e;let n=e.inbox?e.inbox.waiting_since??null:t
;return{...e,since:e.isClosed||e.parked||!_l(e)?null:n}}(function(e,t){return e.inbox?{...e,phase:e.isClosed||e.completing?`done`:`open`,audience:`all`,invitedAs:null}:t&&(e.phase===`taking`||e.phase===`done`)?{...e,phase:`reading`}:e}(s.value,this.source.value===`visit`),a.since.value)),L(()=>{if(this.facts.value.phase===`done`)for(let e
 of[`finish`,`result`,`park`])this.draft(e).value=``
}),F(()=>!!this.facts.value.inbox&&this.facts.value.mention).subscribe(e=>{e&&!this.draft(`all`).peek()&&(this.to.value=`staff`)
}),function(e){e.draft(`attempt`).value&&e.written(`all`).keyOf()&&(e.trouble.value=J(`unconfirmed`)),rh(e,eh(e));
for(let t
 of[e.model.events,e.isSending])t.subscribe(()=>_h(e));
L(()=>function(e){let t=e.written(`ahead`)
;if(!t.parts.some(Boolean)||e.isSending.value)return;let n=e.written(`all`)
;n.keyOf()||n.append(t)
}(e))
}(this),this.unread=F(()=>this.news().length)
}
get name(){let{nick:e,contact:t}=this.facts.value
;return A(ci(e)||t.name,this.session)}
get isHeld(){let{inbox:e,phase:t}=this.facts.value
;return!e&&t!==`reading`}
get through(){let{value:e}=this.facts
;return _l(e)&&(!e.inbox||e.inbox.assignee===this.agent)?this.session:``}
get hasPendingWrites(){return this.isSending.value||this.draft(`sent`).value||this.draft(`uploads`).value?!0:this.model.outbox.value.some(({frame:e})=>e.kind!==`read`)||!!this.model.files?.uploads.value.length}
draft(e){return pr(this.store,`session.${this.session}.draft.${e}`)}
written(e){return new fh(this.store,`session.${this.session}.draft`,e)}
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
get hasModel(){return ni(this.facts.value.service)?.assist_model===!0}
get canPark(){let{value:e}=this.facts
,t=ni(e.service)
;return ml(e)&&!!(e.inbox||t?.async||t?.leave_message&&e.data[`system.deferred`])}
park(e={}){this.request({op:`park`,after:this.lastShown,...e})
}
complete({after:e=this.lastShown,with_reply:t,...n}={}){pb(this,()=>{let r=this.facts.peek().inbox&&{undoable:!0,...t&&{with_reply:t}}
;this.request({op:`conclude`,after:e,...r,...n})
})
}
close(){let e=this.lastShown
;pb(this,()=>this.request({op:`close`,after:e}))
}
async readLateEvents(){for(let e
 of await ic(this.session))e.seq>this.lastShown&&this.model.receive({event:e});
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
;return!(e?.unread&&e.assignee===this.agent&&!n||t)||r<=this.reportedSeen?!1:(await T(`POST /v1/sessions/{session}/seen`,{path:{session:this.session},body:{id:j(),after:r}}),this.reportedSeen=r,!0)}
open(){this.fresh.value=this.news().at(-1)
}
news(){let{customer:e,read:t,consults:n}=this.facts.value
,r=Math.max(t,this.seen.value)
,{value:i}=this.model.events
,a=[]
;for(let t=i.length-1
;t>=0;--t){let o=i[t]
;if(!o||o.seq<=r)break;let s=n.some(({consult:e})=>e<o.seq)&&o.audience===`staff`
;(o.type===`attachment_pending`||ec(o)!==null&&!(`attachment`in o))&&(o.by===e||s&&!this.model.isMine(o.by))&&a.push(o.seq)
}return a}
}
,i8=[200,1500]
,a8=3e4
,o8=class{constructor(e){this.mine=new f4([{view:`mine`}]),this.assigned=F(()=>this.mine.entries.value.filter(e=>!this.desk.isActive(e.session)&&(e.mentioned||!e_(e)))),this.unread=F(()=>this.assigned.value.filter(e=>t_(e,this.desk.agent))),this.liveRows=K([]),this.viewRows=K([]),this.listed=F(()=>{let e=new Set(this.liveRows.value.map(({session:e})=>e))
;return[...this.liveRows.value,...this.viewRows.value.filter(({session:t})=>!e.has(t))]}),this.readRest=async()=>{},this.revision=K(0),this.refreshes=[],this.chosenRow=0,this.desk=e
}
start(){let e=s4(()=>void this.mine.load(),a8)
,t=this.desk.chosen.subscribe(e=>{let t=this.listed.peek().findIndex(({session:t})=>t===e)
;this.chosenRow=Math.max(0,t)
})
;return()=>{e(),t();
for(let e
 of this.refreshes)clearTimeout(e);
this.mine.cancel()
}}
refresh(e=i8){if(this.desk.only)return;for(let e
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
,s8=2e3
,c8=class{constructor(){this.all=K([]),this.told=new Set
}
add(e){this.told.add(e.reservation);
let t=this.all.value.find(({reservation:t})=>t===e.reservation)
,n=[...this.without(e.reservation),{...e,heard:t?.heard??z.now()}]
;this.all.value=n.sort((e,t)=>Date.parse(e.deadline)-Date.parse(t.deadline)),setTimeout(()=>this.end(e.reservation),Date.parse(e.deadline)-z.now()+s8)
}
end(e){this.all.value.some(t=>t.reservation===e)&&(this.all.value=this.without(e))
}
proveAgain(){this.told=new Set,setTimeout(()=>{this.all.value=this.all.value.filter(({reservation:e})=>this.told.has(e))
},s8)
}
without(e){return this.all.value.filter(t=>t.reservation!==e)}
}
,l8=300
,u8=500
,d8=20
,f8=6e4
,p8=6e5
;async function m8(e){let t={session:e.session}
;try{for(let n=0
,r=0
;n<d8;n+=1){let{events:n,more:i,next:a}=await T(`GET /v1/sessions/{session}/events`,{path:t,query:{from:r,limit:u8,wait:0}})
;if(e instanceof ue&&e.showStored(n.filter(e=>`masked`in e)),!i)break;r=a
}return!1}catch(e){return ct(e)}}
var h8=class{constructor(e){this.allAt=Date.now(),this.desk=e
}
start(){let e=this.watchChosenRow()
,t=s4(()=>{this.allFinished(),ta()
},p8)
;return()=>{e(),t()
}}
watchChosenRow(){let{desk:e}=this
,t
;return L(()=>{let[n,r]=[t,e.current.value]
;if(!((t=r?e.lists.entryOf(r.session)?.session:void 0)||!r||r.session!==n||!r.facts.peek().isClosed))for(let e
 of[0,ma])setTimeout(()=>void s(r.session),e)
})}
async now(e){let t=this.desk.conversations.peek().get(e)
;t&&t.source.peek()!==`record`&&!_l(t.facts.peek())&&await m8(t.model)&&ee(e)
}
soon(e){setTimeout(()=>void this.now(e),ma)
}
allFinished(){if(Date.now()-this.allAt<f8)return;this.allAt=Date.now();
for(let e
 of this.desk.order.peek().finished)this.now(e);
let e=this.desk.current.peek()
;e?.source.peek()===`record`?this.desk.visits.load():e&&!e.isHeld&&e.facts.peek().isClosed&&this.now(e.session)
}
}
,g8=6048e5
,_8=3e4
,ex=3e3
,tx=class{constructor(e){this.reading=K(null),this.released=new Set,this.idle=new Set,this.desk=e
}
start(){let{desk:e}=this
;for(let t
 of e.store.keys(`session.`)){let[,n,r,i]=t.split(`.`)
;n&&(r===`out`||i===`uploads`)&&e.open(n,`visit`)
}let t=setInterval(()=>this.releaseIdle(),ex)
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
,n=await T(`GET /v1/inbox/{session}`,{path:{session:e}}).catch(t=>{if(t instanceof ia&&t.retryable)throw t;ct(t)&&ee(e)
})
;t.chosen.peek()!==e||t.only&&!n?.inbox||(n&&n.status!==`closed`&&n.status!==`follow_up`?t.open(e,`visit`):this.showRecord(e,await ic(e)))
}
showRecord(e,t){let{model:n,source:r}=this.desk.open(e,`record`)
;if(r.peek()===`record`){n.thread.seq>0&&n instanceof ue&&n.showStored(t);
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
,nx=10
,rx=3e3
,ix=class{constructor(e,t=null){this.conversations=K(new Map),this.own=K(null),this.wanted=K(null),this.board=K(null),this.trouble=K(``),this.chosen=F(()=>this.only??u.value.open?.toLowerCase()??null),this.current=F(()=>$.value===`contacts`?null:this.conversations.value.get(this.chosen.value??``)??null),this.held=F(()=>[...this.conversations.value.values()].filter(({isHeld:e})=>e)),this.offered=new c8,this.offers=this.offered.all,this.lists=new o8(this),this.bulk=new fb(()=>this.lists.listed.peek()),this.visits=new tx(this),this.newMessage=K(null),this.pulling=K(new Set),this.since=Date.now(),this.rechecks=new h8(this),this.ends=[],this.chosenFrom=!1,this.only=t,this.agent=e.agent,this.store=new _r(`localStorage`,`holdfast.desk.${e.agent}.`),this.tab=new _r(`sessionStorage`,`holdfast.desk.${e.agent}.`),this.socket=new nt(e,{store:this.store,onFrame:e=>this.receive(e),onConnect:()=>this.onConnect()}),this.order=function(e){let t
;return F(()=>{let n=e()
;return t=t&&p4.every(e=>String(n[e])===String(t?.[e]))&&t?t:n})}(()=>function(e){let t=t=>e.filter(({facts:e})=>m4(e)===t).sort((e,n)=>h4[t](e.facts,n.facts)).map(({session:e})=>e)
;return{waiting:t(`waiting`),answered:t(`answered`),filing:t(`filing`),finished:t(`finished`)}}(this.held.value.map(({session:e,facts:t})=>({session:e,facts:t.value}))));
for(let e
 of this.tab.get(`finished`)??[])this.open(e,`own`);
this.ends.push(L(()=>this.keepFinished(this.order.value.finished)),function(e){return L(()=>{let{value:t}=e.current
;if(!t||!fu.value||e.socket.state.value!==`connected`)return;t.model.events.value;
let n=setTimeout(async()=>{t.look(),await t.markSeen().catch(()=>!1)&&e.lists.refresh()
},l8)
;return()=>clearTimeout(n)})}(this),G(e=>this.closeErased(e)),fu.subscribe(e=>void(e&&this.rechecks.allFinished())),L(()=>{fu.value&&gn(()=>this.current.value?.unread.value&&this.current.value.open())
}))
}
start(){this.ends.push(this.visits.start(),this.rechecks.start(),(e=>s6.subscribe(()=>c6(e)))(this.socket)),this.socket.start(),this.only||this.ends.push(this.lists.start()),this.ends.push(this.chosen.subscribe(e=>void(e&&fe()))),function(e,t){setTimeout(()=>{let n=e.get(`seen`)??{}
,r=Date.now()
;for(let e
 of t())n[e]=r;
for(let t
 of e.keys(`session.`)){let i=t.split(`.`)[1]??``
;n[i]??=r,r-n[i]>g8&&e.remove(t)
}let i=new Set(e.keys(`session.`).map(e=>e.split(`.`)[1]))
;e.set(`seen`,Object.fromEntries(Object.entries(n).filter(([e])=>i.has(e)))),fr()
},_8)
}(this.store,()=>this.conversations.value.keys())
}
stop(){for(let e
 of this.ends)e();
this.socket.stop()
}
time(){return z.now()}
get isSettled(){return Date.now()-this.since>rx}
get isServing(){let{value:e}=this.own
;return e?.state!==`not_ready`||e.busy>0||this.wanted.value===`ready`}
get wantsToWrite(){return this.chosenFrom!==!1&&(this.chosenFrom===mu||document.activeElement===document.body)}
choose(e,t=!0){this.chosenFrom=t&&!up()&&mu;
let n=this.current.peek()
;gt(()=>{let n={open:e??``,...t&&{item:``},...t&&$.peek()===`contacts`&&{view:``}}
;this.only||X(n,{step:t&&e!==this.chosen.peek()}),this.current.value?.open()
}),n&&n.session!==e&&this.closeIfParked(n),e&&t&&this.rechecks.now(e)
}
isActive(e){let t=this.conversations.value.get(e)
;return!!t?.isHeld&&_l(t.facts.value)}
async pull(e,t){if(this.pulling.value.has(e))return;this.pulling.value=new Set(this.pulling.value).add(e);
let n=this.chosen.peek()
;try{await V(`POST /v1/sessions/{session}/pull`,{path:{session:e},body:{id:j(),...t&&{from:t}}}),this.showAssigned(e,n)
}catch(e){this.trouble.value=dt(e)
}finally{this.pulling.value=new Set([...this.pulling.value].filter(t=>t!==e)),this.lists.refresh()
}}
showAssigned(e,t=this.chosen.peek()){this.open(e,`own`),t===this.chosen.peek()&&this.choose(e),this.lists.refresh()
}
chooseLiveChat(e=p4.flatMap(e=>this.order.value[e])[0]){e&&!this.chosen.value&&$.value===`mine`&&!up()&&this.choose(e,!1)
}
accept({reservation:e,session:t}){this.offered.end(e);
let{model:n}=this.open(t,`assigned`)
;this.choose(t),n.thread.post({op:`accept`,reservation:e,id:`accept-${e}`})
}
decline({reservation:e,session:t}){this.socket.send({op:`decline`,session:t,reservation:e,id:`decline-${e}`})&&this.offered.end(e)
}
async go(e,t=``){let n={id:j(),state:e,...t?{reason:t}:{}}
;this.wanted.value=e;
try{await V(`POST /v1/agents/me/state`,{body:n})
}catch(e){e instanceof ia&&(this.trouble.value=B(e.details))
}finally{this.wanted.value=null
}}
close(e,t=!1){let n=new Map(this.conversations.value)
;n.get(e)?.source.peek()===`record`&&n.get(e)?.model.dispose(),n.delete(e),gt(()=>{this.conversations.value=n,this.chosen.value!==e||t||(this.choose(null,!1),this.chooseLiveChat())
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
let r=new r8(e,this,t)
;return this.conversations.value=new Map(this.conversations.value).set(e,r),t===`assigned`&&this.watchRefusal(r),r}
watchRefusal({session:e,model:t}){let n=L(()=>{let r=t.outbox.value.find(({frame:e,state:t})=>e.op===`accept`&&t===`refused`)
;(t.events.value.length!==0||r)&&queueMicrotask(()=>{n(),r&&(this.trouble.value=B(r.refusal??{}),t.withdraw(r),t.events.value.length===0&&this.close(e))
})
})
}
onConnect(){this.since=Date.now(),this.offered.proveAgain(),d6(this);
let e=new Set(this.conversations.value.keys())
;setTimeout(()=>this.settle(e),rx)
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
,r=new Set([...D.peek()?.queues??[],...t.peek()?.queues??[]].map(({queue:e})=>e))
;n.queues.some(({queue:e})=>!r.has(e))&&fe(),t.value=n
}else if(e.event&&e.session){if(this.visits.released.has(e.session)&&e.event.seq>1)return;let t=this.open(e.session,`assigned`)
;this.chooseLiveChat(e.session),t.model.receive(e)
}}
keepFinished(e){this.tab.set(`finished`,e.slice(0,nx));
for(let t
 of e.slice(nx))t!==this.chosen.peek()&&queueMicrotask(()=>this.close(t))
}
}
;function ax(){let e=er.value?.agent
,{value:t}=e4
,n=ei(()=>er.value?new ix(er.value,t):null,[e,t])
;return W(()=>{if(!n)return;n.start(),!t&&or.get(`push`)&&P(async()=>{let{resumePush:e}=await import(`./preferences-push.js`)
;return{resumePush:e}},__vite__mapDeps([47,43,1,2]),import.meta.url).then(({resumePush:e})=>e());
let e=t?void 0:function(e){let t=new cd(e.agent)
,n=new Map
,r=new AbortController
;for(let e
 of[`pointerdown`,`keydown`])window.addEventListener(e,td,{signal:r.signal});
let i=n=>{let r=(Date.parse(n.deadline)-e.time())/1e3
,i=t.isFirst?function(e,t){td();
let n=Z?.currentTime??0
,r=[]
;for(let i=0
;i<Math.min(Math.max(e,1),gu);i+=hu)for(let[e,a]
of _u)r.push(nd(n+i+a,e,t));
return()=>{for(let e
 of r)e?.stop()
}}(r,dd[fd.peek()]):()=>{}
,a=t.isFirst&&!t.isLookedAt?id(dl(n,`notify.offer`),{body:n.service??n.queue,tag:n.reservation}):null
;return()=>{i(),a?.close()
}}
,a=L(()=>{let t=e.offers.value
;for(let e
 of t)n.has(e.reservation)||n.set(e.reservation,i(e));
for(let[e,r]
of n)t.some(t=>t.reservation===e)||(r(),n.delete(e))
})
,o=F(()=>e.held.value.filter(t=>!fu.value||t!==e.current.value).reduce((e,t)=>e+t.unread.value,e.lists.unread.value.length))
,s=o.peek()
,c=0
,l=L(()=>{let n=o.value
;n>s&&e.isSettled&&t.isFirst&&Date.now()-c>ld&&(c=Date.now(),rd(dd[fd.peek()])),s=n
})
,u=function(e,t){let n=new Map
,r=r=>{for(let[e,{note:t}]
of n)r.some(t=>t.session===e)||(t?.close(),n.delete(e));
let i=e.isSettled&&t.isFirst&&!t.isLookedAt
;for(let{session:e,name:t,count:a,open:o}
of r){let r=n.get(e)
,s=i&&a>(r?.count??0)?id(q(`notify.reply`,{name:N(t)}),{tag:e},o):r?.note
;n.set(e,{count:a,note:s})
}}
,i=L(()=>{let t=function(e){return[...e.held.value.filter(({unread:t,session:n})=>t.value>0&&e.isActive(n)).map(({session:t,name:n,unread:r})=>({session:t,name:n,count:r.value,open:()=>e.choose(t)})),...e.lists.unread.value.map(t=>({session:t.session,name:A(t.nick,t.session),count:1,open:()=>e.choose(t.session)}))]}(e)
;gn(()=>r(t))
})
;return()=>{i(),r([])
}}(e,t)
,d=F(()=>e.held.value.filter(({facts:e})=>gl(e.value)).length)
,f=d.peek()
,p=L(()=>{d.value>f&&e.isSettled&&t.isFirst&&rd(dd[fd.peek()]),f=d.value
})
,m=L(()=>{let[t]=e.offers.value
;if(t)return sd(`rings`,dl(t,`title.offer`));let n=o.value
;sd(n?`unread`:`calm`,n?q(`title.unread`,{count:n}):q(`title.calm`))
})
;return()=>{for(let e
 of[a,l,u,p,m,...n.values()])e();
r.abort(),t.stop()
}}(n)
;return()=>{e?.(),n.stop()
}},[n]),n?t?_(t4,{desk:n,session:t},t):_(ox,{desk:n},e):_(se,{})}
function ox({desk:e}){let t=H(null)
,n=H(!1)
,r=H(null)
,i=H(!1)
,{value:a}=e.current
,{value:o}=e.chosen
,s=$.value===`contacts`
,c=de(()=>$.value===`all`&&!!u.value.item).value
,l=!o&&!c&&!s
,d=ei(()=>({showCommands:()=>t.value=t.value?null:o2(e,d),showKeys:()=>n.value=!0,showPerson:e=>i.value=e??!i.value}),[e])
,f=de(()=>ae.value&&!!e.board.value?.waiting.length).value
;ce(()=>{o6.value=t.value!==null
}),W(()=>{f&&t.peek()&&(t.value=o2(e,d))
},[f]),W(()=>{let t=t=>{let n=t.target
,r=n.matches(`input, textarea, select, [contenteditable]`)
,a=t.defaultPrevented||t.isComposing?null:ll(t)
;if(!a||a.name===`keys`&&r)return;let o=document.querySelector(`dialog[open], :popover-open`)!==null
,s=a.name===`finish`&&n.closest(`form.conclude`)
;(!o||a.name===`commands`||s)&&(a.name===`write`&&(i.value=!1),c2(a,e,d)&&t.preventDefault())
}
;return window.addEventListener(`keydown`,t),()=>window.removeEventListener(`keydown`,t)},[e]);
let p=U(null)
;return ii(()=>{i.value=!1,!o&&document.activeElement===document.body&&p.current?.focus(),p.current=document.querySelector(`.line[data-session="${CSS.escape(o??``)}"]`),p.current?.scrollIntoView({block:`nearest`})
},[o]),W(()=>{eo.peek()&&o&&(e.visits.load(),e.lists.refresh(),e.rechecks.now(o))
},[eo.value]),_(ht,{page:s?`contacts`:`inbox`,socket:e.socket,status:_(t6,{desk:e}),isServing:e.isServing,onKeys:d.showKeys,class:s||l?`desk`:`desk full-width`,children:[_(`main`,{class:l?`shows-list`:``,children:[_(m3,{desk:e,onCommands:d.showCommands}),c?_(np,{}):s?_(ap,{opened:r}):a?_(`div`,{class:`panel`,"data-phase":a.facts.value.phase,"data-session":a.session,children:[_(uy,{desk:e,one:a,onPerson:()=>d.showPerson()}),_(g2,{desk:e,one:a,isOpen:i.value,onClose:()=>i.value=!1})]},a.session):o?_(r6,{desk:e,session:o}):_(n6,{desk:e}),_(u2,{desk:e})]}),t.value&&_(df,{all:t.value,customer:a?.name??``,onContact:e=>{e.contact_id===a?.facts.value.link?.contact_id?d.showPerson(!0):r.value=e
},onClose:()=>t.value=null}),r.value&&_(el,{summary:r.value,conversation:a&&e.isActive(a.session)?{session:a.session,name:a.name}:void 0,actions:_(ao,{recipient:{name:r.value.names[0]??``,identifiers:r.value.identifiers},onOpen:t=>{r.value=null,e.newMessage.value=t
}}),onOpen:({session:t})=>{r.value=null,e.choose(t)
},onClose:()=>r.value=null}),e.newMessage.value&&_(cf,{desk:e,recipient:e.newMessage.value}),n.value&&_(uf,{onClose:()=>n.value=!1})]})}
var sx=520
;function cx({height:e,scale:t}){let n=up()&&e*t<sx
;document.body.classList.toggle(`short`,n),document.body.style.setProperty(`--visible-height`,n?`${e*t}px`:null),n&&t===1&&scrollTo(0,0)
}
function lx(){let e=window.visualViewport
;if(e){cx(e);
for(let t
 of[`resize`,`scroll`])e.addEventListener(t,()=>cx(e))
}navigator.serviceWorker?.addEventListener(`message`,({data:e})=>X({...dp(`mine`),open:e.open},{step:!0}))
}
export{hh as A,Q as B,c_ as C,ag as D,og as E,im as F,cl as G,il as H,tm as I,q as K,up as L,uh as M,dm as N,lg as O,cm as P,dp as R,a_ as S,dg as T,r as U,n as V,Y as W,h1 as _,ib as a,o_ as b,m6 as c,ry as d,mv as f,m1 as g,cv as h,eb as i,fh as j,ig as k,n4 as l,fv as m,ax as n,ab as o,dv as p,tb as r,sb as s,lx as t,s4 as u,g1 as v,cg as w,s_ as x,h_ as y,$ as z};