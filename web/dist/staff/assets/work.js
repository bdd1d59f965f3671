const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./collaboration-InviteDialog.js`,`./shared.js`,`./shared.css`,`./assist-assist.js`,`./channels.js`,`./talk.js`,`./macros.js`,`./talk.css`,`./channels.css`,`./assist.css`,`./actions-actions.js`,`./runs.js`,`./RunDetails.js`,`./Values.js`,`./Values.css`,`./ArgumentFields.js`,`./email-email.js`,`./Recipients.js`,`./Recipients.css`,`./commands-KeyList.js`,`./palette.css`,`./commands-Palette.js`,`./contacts.js`,`./labels.js`,`./contacts.css`,`./parking-ParkDialog.js`,`./list-AwayDialog.js`,`./inbox-BulkActions.js`,`./inbox.css`,`./followUps-Reply.js`,`./Reply.css`,`./corrections-AfterClose.js`,`./corrections.css`,`./corrections-MergeDialog.js`,`./routing-Routing.js`,`./Routing.js`,`./Routing.css`,`./search-search.js`,`./search.css`,`./inbox-Directory.js`,`./preferences-SavedViews.js`,`./i18n3.js`,`./preferences-Notifications.js`,`./push.js`,`./Notifications.css`,`./review-Review.js`,`./Review.css`,`./preferences-push.js`]))=>i.map(i=>d[i])
;import{$n as y,A as ta,An as fo,B as ll,Bn as i,Br as a,Bt as o,C as s,Cn as c,Cr as l,Ct as u,D as d,Dn as f,Dr as p,E as m,En as h,Et as g,F as _,Fn as v,Fr as e,Ft as L,G as x,Gr as S,H,Hr as w,I as ee,In as te,Ir as T,J as ne,Jn as E,Jt as re,K as ie,Kr as D,L as ae,Lr as oe,Lt as se,M,Mn as ce,Mr as le,Mt as k,N as ue,Nn as A,Nr as de,O as fe,On as j,Or as pe,Ot as me,P as he,Pn as O,Pr as N,Pt as ge,Q as _e,Qn as et,Qt as tt,R as nt,Rn as rt,S as it,Sn as at,Sr as ot,St as rs,T as ct,Tn as lt,Tt as ut,Ur as er,V as ft,Vn as P,Vr as pt,Vt as mt,Wr as F,X as ht,Xn as gt,Xr as I,Xt as cn,Y as en,Yt as tn,Z as ri,Zr as pi,Zt as ln,_ as oi,_n,_t,an,ar,at as si,b,br as mi,bt as li,cr,d as lr,dn,dr,dt,ei as R,et as ea,f as ii,fn,fr,g as na,gn,gr,h as ni,hn,hr,in as gi,ir,it as ui,j as mr,jn as ra,jt as _i,kn as _r,kr as ei,m as ti,mn,nn,nr,nt as ai,on,or,ot as z,p as ci,pn,pr,q as di,qn as B,qr as V,qt as fi,rn,rr,rt as hi,sn,sr,ti as C,tr,tt as t,un,ur,v as ia,vn as aa,vt as U,w as oa,wn as sa,wr as ca,wt as la,x as W,xn as G,xt as ua,y as da,yn as K,yt as fa,zn as pa,zr as ma}from"./shared.js";import{B as ha,C as ga,D as _a,F as eo,H as to,J,K as no,M as ro,O as io,P as ao,Q as oo,S as so,T as co,V as lo,a as uo,et as n,i as po,it as mo,n as ho,nt as go,o as _o,ot as es,q as ts,rt as ns,st,t as is,w as as,x as os,y as ss}from"./channels.js";import{A as cs,B as ls,D as us,E as ds,F as fs,H as ps,L as ms,M as hs,N as gs,O as _s,T as ec,U as tc,W as nc,a as rc,c as ic,d as q,f as ac,h as oc,i as sc,j as cc,n as lc,p as uc,r as dc,s as fc,t as pc,u as mc,w as hc}from"./talk.js";import{i as gc,n as _c,r as el,t as tl}from"./macros.js";import{d as nl,f as rl,i as il,n as al,r as ol}from"./contacts.js";import{i as sl}from"./labels.js";var Y=e({"title.calm":`Holdfast Inbox`,"title.offer":`{name} is waiting`,"title.unread":`({count}) Holdfast Inbox`,"notify.reply":`New message: {name}`,"notify.offer":`{name} is waiting for you`,"own.ready":`Available`,"own.notReady":`Unavailable`,"own.unsure":`{state} (not confirmed)`,"own.go":`Set to Available`,"own.rest":`Set to Unavailable`,"own.toggle":`Toggle availability`,"own.menu":`Set status`,"away.go":`Away until…`,"away.title":`Absence`,"away.hint":`Your conversations stay yours. Until you return, your colleagues see at once those that need a reply.`,"away.day":`First day back`,"away.save":`Save`,"away.end":`I am back`,"own.notifications":`Notifications…`,"own.signOut":`Sign out`,"reason.break":`Break`,"reason.lunch":`Lunch`,"reason.after":`After-call work`,"reason.training":`Training`,"sound.off":`Sound: off`,"sound.low":`Sound: low`,"sound.full":`Sound: on`,"offer.title":`Offers`,"offer.left":`seconds left`,"offer.waits":`Wait time {time}.`,"offer.before":`Previously offered to {names}.`,"offer.afterwards":`The chat has ended and needs follow-up.`,"offer.accept":`Accept`,"offer.decline":`Decline`,"offer.acceptWhom":`Accept {name}`,"offer.declineWhom":`Decline {name}`,"list.title":`Conversations`,"list.waiting":`Live: needs reply`,"list.answered":`Live: replied`,"list.filing":`Wrap-up`,"list.finished":`Completed`,"line.writes":`Typing…`,"line.taking":`Connecting…`,"line.draft":`Draft:`,"line.unread":{one:`unread message`,other:`unread messages`},"sheet.title":`Conversation with {name}`,"sheet.back":{one:`Back to list, {count} waiting`,other:`Back to list, {count} waiting`},"sheet.closes":`This chat is inactive and will close in {time} unless a message is sent.`,"sheet.leftMessage":`Left a message`,"sheet.awayEmail":`{name} is away and will get your reply by email, at {email}.`,"sheet.away":`{name} is away and will see your messages on return.`,"lost.since":`Offline since {time}.`,"lost.writeOn":`You can keep typing. Messages are sent when the connection is restored.`,"pending.anyway":`Send anyway`,"pending.again":`Retry`,"pending.back":`Cancel sending`,"write.to":`Message type`,"write.toCustomer":`Reply to {name}`,"write.toColleagues":`Internal note`,"write.unseen":`Not visible to {name}`,"write.whisper":`Add note`,"write.yours":`You can now reply to {name}. This is still an internal note.`,"write.lostFile":`The browser no longer has {file}. Attach it again.`,"write.whisperHint":`Write an internal note`,"write.how":`{key}: internal note`,"write.back":`{key}: reply to customer`,"responses.open":`Responses`,"responses.title":`Responses`,"responses.seen":`Preview for {name}`,"responses.noFile":`Remove attachment`,"responses.take":`insert`,"responses.none":`No matching responses. Press Enter to send the text as typed.`,"choices.open":`Add quick replies`,"choices.lines":`Quick replies, one per line`,"choices.drop":`Remove quick replies`,"transfer.go":`Transfer`,"transfer.long":`Transfer to a team or agent`,"transfer.to":`Team or agent`,"transfer.queue":`Team`,"transfer.agentAway":`{name} cannot accept now. The customer will wait, or get another agent.`,"transfer.queueAway":`Nobody in this team can accept now. The customer will wait.`,"transfer.note":`Transfer note`,"transfer.unknown":`No team or agent is named {name}. Choose one of: {names}.`,"more.title":`More`,"more.close":`End chat and start wrap-up`,"more.leave":`Return to queue`,"more.leaveCoaching":`Leave conversation`,"done.taking":`Connecting to {name}…`,"done.file":`The chat has ended. Choose an outcome and complete it.`,"done.done":`Completed.`,"done.unsent":`Your reply was not sent`,"done.as":`Completed: {result}.`,"done.next":`Next: {name}`,"done.close":`Dismiss`,"person.title":`Customer`,"person.long":`Show customer details and history`,"person.close":`Close`,"person.proved":`Verified: {identity}`,"person.said":`Unverified`,"language.title":`Language`,"sheet.reference":`Reference number`,"past.title":`Previous conversation: {service}, {day}`,"past.back":`Back to current conversation`,"past.loads":`Loading conversation…`,"notes.later":`Cancel`,"people.title":`Participants`,"people.you":`You`,"people.away":`Away`,"people.writes":`Typing`,"people.watches":`Monitoring`,"people.coaches":`Coaching`,"people.bot":`Bot`,"people.youAnswer":`Agent`,"people.answers":`Agent`,"finish.long":`Complete with an outcome`,"finish.result":`Outcome`,"finish.note":`Closing note`,"finish.go":`Complete`,"finish.unknown":`No outcome is named {name}. Choose one of: {names}.`,"embedded.notYours":`This conversation appears here when it is offered or assigned to you.`,"empty.title":`No open conversations`,"empty.nobody":`No customers waiting`,"empty.queued":{one:`{count} live chat in the queue`,other:`{count} live chats in the queue`},"empty.offer":`Select Accept or press {key}.`,"empty.some":`No conversation selected`,"empty.ready":`You are available. A sound plays when a live chat is offered to you.`,"empty.notReady":`You are unavailable, so no live chats are offered to you.`,"status.room":`of {capacity} live chats`,"status.line":{one:`{count} in queue, waiting {time}`,other:`{count} in queue, longest wait {time}`},"status.nobody":`0 in queue`,"status.unsent":{one:`{count} unsent message`,other:`{count} unsent messages`},"status.try":`Reconnect now`,"status.mute":`Click anywhere to enable sound`,"trouble.close":`Close`,"commands.title":`Commands`,"commands.here":`Conversation with {name}`,"commands.self":`You`,"commands.others":`Conversations`,"commands.none":`No matches`,"commands.choose":`select`,"commands.do":`run`,"keys.title":`Keyboard shortcuts`,"keys.accept":`Accept offer`,"keys.decline":`Decline offer`,"keys.next":`Next conversation`,"keys.previous":`Previous conversation`,"keys.nth":`Go to conversation 1 to 9`,"keys.part":`Move between panels`,"keys.write":`Focus the message box`,"keys.change":`{command}, {key}: change shortcut`,"keys.press":`Press keys`,"keys.how":`To change a shortcut, select it and press the new keys. Escape restores the default.`,"keys.taken":`{key} is already in use.`,"keys.bare":`{key} is needed for typing. Combine it with Ctrl or Alt.`,"keys.close":`Close`,"reason.noAnswer":`No answer`,"own.noAnswer":`You are now unavailable because of missed offers.`,"status.load":`of {capacity} capacity in use`,"status.external":`External work: {names}`,"person.verified":`Verified`,"person.previous":`Last agent`,"commands.findContacts":`Search commands, conversations and contacts`,"commands.contacts":`Contacts`,"why.title":`Why me:`,"why.preferred":`You are this customer's preferred agent.`,"why.only":`You are the only eligible agent.`,"why.first":`Best match of {count} eligible agents, idle for {idle}.`,"why.skills":`Skills: {skills}.`,"why.expanded":`Routing was expanded to tier {tier}.`,"offer.consult":`{name} asks for a consult`,"offer.conference":`{name} invites you to a conference`,"offer.transferred":`Transferred by {name}`,"offer.colleague":`A colleague`,"pull.takeWhom":`Take {name}`,"invite.go":`Invite`,"invite.long":`Invite a colleague`,"invite.find":`Search by name, skill or team`,"invite.whom":`Colleague or team`,"invite.load":`load {load} of {capacity}`,"invite.available":`{count} available`,"invite.signedOut":`Signed out`,"invite.mode":`Type`,"invite.consult":`Consult`,"invite.consultHint":`Hidden from {name}. The colleague writes only internal notes.`,"invite.conference":`Conference`,"invite.conferenceHint":`The colleague joins visibly and can write to {name}.`,"invite.note":`Note for the colleague`,"invite.notSignedIn":`This colleague is not signed in.`,"invite.atCapacity":`This colleague does not have enough free capacity.`,"people.consult":`Consulting`,"people.conference":`In conference`,"people.invited.consult":`Asked to consult`,"people.invited.conference":`Invited to conference`,"colleague.conference":`Add to conference`,"colleague.conferenceWhom":`Add {name} to the conference`,"colleague.transfer":`Transfer`,"colleague.transferWhom":`Transfer to {name}`,"colleague.remove":`Remove`,"colleague.removeWhom":`Remove {name}`,"colleague.cancelWhom":`Cancel the invitation to {name}`,"colleague.leave.consult":`Leave consult`,"colleague.leave.conference":`Leave conference`,"transfer.step":`Flow step`,"transfer.toOrStep":`Team, agent or flow step`,"transfer.return":`Offer the conversation to me afterwards`,"park.go":`Snooze`,"park.long":`Snooze this conversation`,"park.hint":`Until the customer writes, or until:`,"park.until":`Snooze until {due}`,"park.options":`More options`,"park.due":`Until`,"park.workbin":`Keep for`,"park.onDue":`If the customer has not written by then`,"park.route":`Open it again`,"park.close":`Complete it`,"park.note":`Note for the next agent`,"park.send":`Send and snooze`,"done.parked":`Snoozed until {due}.`,"followUp.unanswered":`Not answered`,"followUp.action":`Check action`,"followUp.delayed":`The reply has not been sent yet. Holdfast keeps trying, and then takes it off this list.`,"followUp.undelivered":`Not delivered`,"followUp.text":`Your reply`,"followUp.send":`Send reply`,"followUp.dismiss":`Dismiss`,"followUp.close":`Close`,"followUp.gone":`A colleague has already replied to this conversation or dismissed it.`,"followUp.channel":`Your reply starts a new conversation on the customer's channel.`,"followUp.email":`The customer gets your reply by email and in the chat window.`,"followUp.template":`The reply window has closed. You can only send an approved template.`,"followUp.no_email_address":`There is no email address to write to. The customer sees your reply only if they return to the chat.`,"followUp.no_public_url":`This service sends no email without a public URL. The customer sees your reply only if they return to the chat.`,"followUp.no_mail_server":`Email is not set up. The customer sees your reply only if they return to the chat.`,"followUp.email_bounced":`The email address was rejected. The customer sees your reply only if they return to the chat.`,"followUp.email_failed":`The last email could not be sent. If your reply fails too, the conversation is listed again.`,"followUp.session_open":`A later conversation with this customer is open. Reply there.`,"followUp.unconfigured":`The customer cannot be reached: the channel no longer exists, or the unit has no service.`,"followUp.opted_out":`The customer cannot be reached: they have opted out of messages on this channel.`,"followUp.blocked":`The customer cannot be reached while they are blocked.`,"followUp.reply_window_closed":`The customer cannot be reached: the reply window has closed, and the channel has no template.`,"workbin.resume":`Resume`,"workbin.resumeWhom":`Resume {name}`,"thread.title":`Earlier in this thread`,"tags.title":`Conversation tags`,"tags.add":`Add tag`,"line.overdue":`Overdue`,"sheet.overdue":`The reply to {name} is overdue.`,"list.compose":`Start a conversation`,"list.rejected":`Not saved: {name}`,"done.why":`Why?`,"done.whyLong":`Routing details`,"done.coach":`Monitor or coach`,"finish.spam":`Mark as spam`,"finish.uploading":`The conversation is completed as soon as your message and its files have been sent.`,"finish.fileFailed":`Still open: a message or file was not sent. Send it again or remove it first.`,"finish.noReply":`No reply needed`,"finish.send":`Send and complete`,"assign.go":`Assign`,"assign.title":`Assign this conversation`,"assign.me":`Assign to me`,"assign.find":`Find a colleague or team`,"mention.title":`Colleagues`,"mention.hint":`Write an internal note. Type @ to notify a colleague.`,"mention.notifies":`Notifies {names}`,"sheet.replying":{one:`{names} is replying…`,other:`{names} are replying…`},"sheet.replyDue":`Reply by {due}`},{de:()=>N(()=>import(`./desk-de.js`),[],import.meta.url)})
,cl={commands:`Ctrl K`,keys:`?`,accept:`Alt A`,decline:`Alt N`,ready:`Alt R`,next:`Alt ↓`,previous:`Alt ↑`,nth:`Alt 1…9`,whisper:`Alt W`,transfer:`Alt T`,person:`Alt P`,finish:`Ctrl E`,part:`F6`,write:`Esc`,invite:`Alt I`,tag:`Alt G`,park:`Alt L`,sendAndPark:`Ctrl Enter`,sendAndComplete:`Ctrl Shift Enter`}
,r=[`keys`,`nth`,`part`,`write`,`sendAndPark`,`sendAndComplete`]
,ul=new ur(`localStorage`,`holdfast.desk.`)
,dl=D(ul.get(`keys`)??{})
,X=e=>dl.value[e]??cl[e]
;function fl(e,t){let n=Object.keys(cl)
;if(t&&n.some(n=>n!==e&&X(n)===t))return!1;let{[e]:r,...i}=dl.value
;return dl.value=t&&t!==cl[e]?{...i,[e]:t}:i,ul.set(`keys`,dl.value),!0}
var pl={ArrowDown:`↓`,ArrowUp:`↑`,Escape:`Esc`," ":`Space`}
;function ml({key:e,code:t,altKey:n,ctrlKey:r,metaKey:i,shiftKey:a}){if(n&&r)return null;let o=/^[a-z0-9]$/i.test(e)?e:t.match(/^(?:Key|Digit)(.)$/)?.[1]??e
,s=pl[e]??(n?o:e)
,c=[(r||i)&&`Ctrl`,n&&`Alt`,a&&s.length>1&&`Shift`].filter(Boolean)
;return[...c,s.length===1&&c.length?s.toLocaleUpperCase(`en`):s].join(` `)}
function hl(e){let t=ml(e)
;if(!t)return null;let n=t.match(/^Alt ([1-9])$/)?.[1]
;if(n)return{name:`nth`,nth:Number(n)};let r=Object.keys(cl).find(e=>X(e)===t)
;return r?{name:r}:null}
function gl({tier:e,eligible:t,idle_s:n,levels:r}){if(e===0)return Y(`why.preferred`);let i=te(r)
;return[t>1?Y(`why.first`,{count:t,idle:ea(n)}):Y(`why.only`),i&&Y(`why.skills`,{skills:i}),e>1&&Y(`why.expanded`,{tier:e})].filter(Boolean).join(` `)}
function _l({mode:e,from:t,nick:n,session:r},i){if(e)return Y(`offer.${e}`,{name:t?T(G(t)):Y(`offer.colleague`)});let a=q(n,r)
;return Y(i,{name:i===`title.offer`?a:T(a)})}
function eu({offer:e,rings:t,onAccept:n,onDecline:r}){let{nick:i,service:a,queue:o,since:s,afterwards:c,agents:l=[],deadline:u,receivedAt:d,mode:f,reasons:p,channel:m}=e
,h=e.note||e.summary||e.first
,g=Date.parse(u)
,_=Math.max(0,Math.ceil((g-ht.value)/1e3))
,y=q(i,e.session)
,L=[a&&v(a),A(o)].filter((e,t,n)=>e&&n.indexOf(e)===t)
,x=l.map(G).join(`, `)
,S=K(`span`,{class:`left`,children:[_,K(`span`,{class:`unseen`,children:[` `,Y(`offer.left`)]})]})
,H=K(`div`,{class:`tide`,style:{"--t":(g-ht.value)/Math.max(1,g-d)}})
;return t?K(`li`,{class:`offer rings ${f||p||e.from?`explained`:``}`,"data-reservation":e.reservation,children:[K(`div`,{class:`row`,children:[K(`div`,{class:`grow`,children:[K(`b`,{dir:`auto`,children:y}),K(`p`,{class:`row small-text soft`,children:[m?K(es,{channel:m}):K(_n,{size:`small`}),K(`span`,{class:`cut`,children:L.join(`, `)})]})]}),S]}),f&&K(`b`,{children:_l(e,`title.offer`)}),!f&&e.from&&K(`b`,{children:Y(`offer.transferred`,{name:T(G(e.from))})}),h&&K(`p`,{class:`first`,dir:`auto`,title:h,children:h}),c&&K(`p`,{class:`small-text`,children:Y(`offer.afterwards`)}),!c&&!f&&(s||x)&&K(`p`,{class:`small-text soft`,children:[s&&Y(`offer.waits`,{time:ea(ri(s))}),` `,x&&Y(`offer.before`,{names:T(x)})]}),p&&!f&&K(`p`,{class:`small-text soft why-me`,children:[K(`b`,{children:Y(`why.title`)}),` `,gl(p)]}),K(`div`,{class:`row`,children:[K(U,{primary:!0,class:`grow`,onClick:n,children:[Y(`offer.accept`),` `,K(`kbd`,{children:X(`accept`)})]}),K(U,{onClick:r,children:Y(`offer.decline`)})]}),H]}):K(`li`,{class:`offer brief`,"data-reservation":e.reservation,children:[K(`b`,{class:`cut grow`,dir:`auto`,title:[L.join(`, `),h].filter(Boolean).join(`
`),children:f?`${Y(`invite.${f}`)}: ${y}`:y}),K(es,{channel:m,bare:!0}),S,K(U,{small:!0,"aria-label":Y(`offer.acceptWhom`,{name:y}),onClick:n,children:Y(`offer.accept`)}),K(U,{bare:!0,small:!0,iconLabel:Y(`offer.declineWhom`,{name:y}),icon:k,onClick:r}),H]})}
var tu={link:null,consults:[],invitedAs:null,parked:null,inbox:null,completing:null,mergedInto:``,mention:0,wasMentioned:!1,tags:[],overdue:null,phase:`taking`,isClosed:!1,service:``,channel:``,queue:``,unit:``,thread:``,isOwnStart:!1,assigned:``,customer:0,nick:``,contact:{},data:{},email:null,identity:``,me:0,audience:`all`,present:new Map,since:null,last:null,read:0,disposition:``,closesAt:null,doneAt:``}
,nu=({phase:e,audience:t,invitedAs:n})=>e===`open`&&t===`all`&&!n
,ru=({inbox:e,isClosed:t})=>e?.why===`with_bot`&&!t
,iu=e=>e.overdue!==null&&nu(e)
,au=({phase:e})=>e!==`done`&&e!==`reading`
,ou=(e,t)=>e.phase===`done`?e:{...e,phase:`done`,since:null,closesAt:null,doneAt:t}
,su=(e,t,n,r)=>e.last&&e.last.seq===t?{...e,last:{...e.last,text:n,...r&&{edit:r}}}:e
;function cu(e,{of:t,ranges:n}){let{last:r}=e
,i=r&&(r.edit??r.seq)===t
;return{...e,last:i?{...r,text:pr(r.text,n)}:r}}
function lu(e,t,n){let r={...e,assigned:t.agent}
;return t.agent===n?{...r,phase:e.isClosed?`wrap-up`:`open`}:r}
function uu(e,t,n){let r={...e,...function(e,t,n){let r=e=>({consults:e,invitedAs:e.findLast(({agent:e})=>e===n)?.mode??null})
;switch(t.type){case`identified`:return{link:t};case`consult_requested`:return r([...e.consults,{consult:t.seq,mode:t.mode,target:t.target,agent:``}]);case`consult_offered`:case`consult_offer_ended`:return{};case`consult_accepted`:return r(e.consults.map(e=>e.consult===t.consult?{...e,agent:t.agent}:e));case`consult_ended`:return r(e.consults.filter(({consult:e})=>e!==t.consult));case`parked`:return{parked:t,overdue:null};case`unparked`:return{parked:null};case`inbox_changed`:return t.why===`routed`?{inbox:null}:{inbox:t,...t.state===`open`&&{parked:null},...!t.waiting_since&&{overdue:null}};case`seen`:return t.agent===n&&t.through>=e.mention?{mention:0}:{};case`completing`:return{completing:t};case`completion_canceled`:return{completing:null};case`linked`:return t.relation===`merged_into`?{mergedInto:t.linked_session}:{};case`tags_changed`:return t.of===`contact`?{}:{tags:[...new Set([...e.tags,...t.added])].filter(e=>!t.removed.includes(e))};case`rule_applied`:case`action`:case`follow_up_resolved`:return{};case`reply_deadline_missed`:return{overdue:t.kind}}}(e,t,n)}
;return t.type===`parked`?{...r,closesAt:null}:!e.invitedAs&&r.invitedAs===`consult`?{...r,since:t.at}:e.invitedAs&&!r.invitedAs&&e.assigned!==n?ou(r,t.at):r}
function du(e,t,n){let r=new Map(e.present).set(t.party,t)
;return t.role===`customer`?{...e,present:r,customer:t.party,nick:t.nick??``}:t.agent===n?{...e,present:r,phase:`open`,me:t.party,audience:t.audience??`all`}:{...e,present:r}}
function fu(e,{party:t,reason:n,at:r},i){let a=new Map(e.present)
;a.delete(t);
let o={...e,present:a}
;return e.audience!==`all`&&(e.invitedAs===`conference`||e.assigned===i)?o:t===e.me&&n!==`closed`&&e.phase===`open`?ou(o,r):o}
function pu(e,t){let n=mu(e,t)
;if(e.invitedAs!==`consult`||t.audience!==`staff`)return n;let{seq:r,by:i=0,text:a,at:o}=t
;return{...n,last:{seq:r,text:a,at:o,by:i},since:i===e.me?null:e.since??o}}
function mu(e,{seq:t,by:n=0,text:r,at:i,audience:a,external:o,new_text:s}){if(a!==void 0&&a!==`all`)return e;let c=e.present.get(n)
,l={...e,closesAt:null,last:{seq:t,text:r,at:i,by:n,...s&&{new_text:s}}}
;return n===e.customer&&n?l:o||c?.role===`agent`||c?.role===`supervisor`?{...l,overdue:null}:e}
function hu(e,t){let{by:n=0}=t
;if(t.kind===`read`)return n===e.me&&n?{...e,read:Math.max(e.read,t.read)}:e;if(t.kind===`file`&&t.attachment)return e.last?.text?e:su(e,t.attachment,t.name);if(t.kind===`file`)return pu(e,{...t,type:`message`,text:t.name});if(t.kind!==`nick`)return hs(t)?{...e,closesAt:null}:e;let{nick:r}=t
,i=gu(e.present,n,{nick:r})
;return{...e,present:i,nick:n===e.customer?r:e.nick}}
function gu(e,t,n){let r=e.get(t)
;return r?new Map(e).set(t,{...r,...n}):e}
function _u(e,t={},n=[]){let r={...e,...t}
;for(let e
 of n)delete r[e];
return r}
var ed=D(document.hasFocus())
,td=()=>{ed.value=document.hasFocus()
}
;for(let e
 of[`focus`,`blur`])window.addEventListener(e,td);
document.addEventListener(`visibilitychange`,td);
var nd=null
;addEventListener(`focusin`,({target:e})=>{e.closest?.(`dialog`)||(nd=e)
});
var rd=3
,id=120
,ad=[[659,0],[880,.16]]
,od=D(!1)
,Z=null
;function sd(){if(!(Z??=typeof AudioContext>`u`?null:new AudioContext)||Z.state===`running`)return;let{state:e}=Z
;Z.resume().then(()=>{od.value=!1
}),od.value=e===`suspended`&&!navigator.userActivation?.hasBeenActive
}
function cd(e,t,n){if(!Z)return null;let r=Z.createOscillator()
,i=Z.createGain()
;return r.frequency.value=t,i.gain.setValueAtTime(0,e),i.gain.linearRampToValueAtTime(n,e+.02),i.gain.exponentialRampToValueAtTime(.001,e+.5),r.connect(i).connect(Z.destination),r.start(e),r.stop(e+.5),r}
function ld(e){sd(),cd(Z?.currentTime??0,587,e/2)
}
function ud(e,t,n){if(typeof Notification>`u`||Notification.permission!==`granted`)return null;try{let r=new Notification(e,t)
;return r.onclick=()=>{window.focus(),n?.()
},r}catch{return null}}
var dd=(e,t,n=``)=>`data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${aa}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${n}</svg>`)}`
,fd={calm:dd(`#0b5f74`,`#fff`),unread:dd(`#0b5f74`,`#fff`,`<circle cx="19" cy="5" r="5" fill="#f3b766"/>`),rings:dd(`#d23a2b`,`#fff`)}
;function pd(e,t){document.title!==t&&(document.title=t);
let n=document.querySelector(`link[rel="icon"]`)
;n&&n.href!==fd[e]&&(n.href=fd[e])
}
var md=class{constructor(e){this.isRingingTab=!navigator.locks,this.id=hr(),this.focusedTabs=new Set,this.ended=new AbortController;
let t=`holdfast.desk.${e}`
,{signal:n}=this.ended
;this.channel=typeof BroadcastChannel>`u`?null:new BroadcastChannel(t),this.channel&&(this.channel.onmessage=({data:e})=>this.receive(e));
for(let e
 of[`focus`,`blur`])window.addEventListener(e,()=>this.broadcast(),{signal:n});
window.addEventListener(`pagehide`,()=>this.broadcast({looked:!1}),{signal:n}),this.broadcast({asks:!0}),navigator.locks?.request(t,{signal:n},()=>(this.isRingingTab=!0,new Promise(e=>n.addEventListener(`abort`,()=>e())))).catch(()=>{})
}
get hasFocus(){return document.hasFocus()||this.focusedTabs.size>0}
stop(){this.broadcast({looked:!1}),this.ended.abort(),this.channel?.close()
}
broadcast(e={}){this.channel?.postMessage({tab:this.id,looked:document.hasFocus(),...e})
}
receive({tab:e,looked:t,asks:n}){t?this.focusedTabs.add(e):this.focusedTabs.delete(e),n&&this.broadcast()
}
}
,hd=1e4
,gd=new ur(`localStorage`,`holdfast.desk.`)
,_d={off:0,low:.06,full:.25}
,ef=D(gd.get(`loudness`)??`full`)
;function tf(){typeof Notification<`u`&&Notification.permission==="default"&&Notification.requestPermission()
}
var Q=e({views:`Views`,"view.mine":`Mine`,"view.follow_up":`Follow-up`,"view.all":`All`,"empty.mine":`Nothing is assigned to you. New work is under My teams.`,"empty.follow_up":`No conversations need a follow-up.`,partial:`This list may be incomplete at the moment.`,"status.waiting":`Waiting`,"status.active":`Active`,"status.wrap_up":`Wrap-up`,"status.unassigned":`Unassigned`,"status.parked":`Snoozed`,"status.follow_up":`Needs follow-up`,"status.closed":`Completed`,select:`Select {name}`,"select.all":`Select all`,"select.group":`Select`,"select.waiting":`Select all who wait`,"select.group.label":`Select the group {group}`,selected:`{count} selected`,actions:`Actions for the selection`,take:`Take`,assign:`Assign`,tag:`Tag`,close:`Complete`,reply:`Reply`,"reply.title":{one:`Reply to {count} conversation`,other:`Reply to {count} conversations`},"reply.send":{one:`Send {count} reply`,other:`Send {count} replies`},"reply.what":`What to send`,"reply.typed":`Write a reply`,"reply.find":`Find a response or macro`,"reply.audience":{one:`{language}: {count} customer`,other:`{language}: {count} customers`},"reply.services":`This goes to customers of several services: {services}.`,"reply.unknown":`Unknown language`,"reply.empty":`Leave empty to skip these customers`,"reply.untranslated":`No translation`,"reply.default":`Default text`,"reply.guesses":`Check these languages`,"failed.same":`Skipped: already has this reply`,"snooze.title":{one:`Snooze {count} conversation`,other:`Snooze {count} conversations`},"run.others":{one:`{count} live or ended conversation is left out.`,other:`{count} live or ended conversations are left out.`},"run.excess":`This takes the first {max}. The rest ({count}) stay selected.`,"assign.title":{one:`Assign {count} conversation`,other:`Assign {count} conversations`},"assign.hint":`Snoozed conversations move to this agent and stay snoozed.`,"assign.how":`Handover`,"assign.offer":`Offer now, then to colleagues`,"assign.keep":{one:`Keep for them for {count} hour`,other:`Keep for them for {count} hours`},"assign.kept":`They return to the queue after that time, or when the customer writes. Reply deadlines stop. Live chats cannot wait, and are offered now.`,"tag.title":{one:`Tag {count} conversation`,other:`Tag {count} conversations`},"tag.name":`Tag`,"close.title":{one:`Complete {count} conversation`,other:`Complete {count} conversations`},"close.hint":`Open chats end for the customer too, and unanswered ones move to Needs follow-up. Selected follow-ups are dismissed. You can undo it for email and messages, but not for live chats.`,"close.none":`None`,results:`Results`,"results.running":`Working on {number} of {total}…`,"results.done":`{done} of {total} succeeded`,"results.hide":`Hide results`,"results.stop":`Stop`,"done.replied":`Replied`,"done.snoozed":`Snoozed until {due}`,"failed.response":`This response no longer exists.`,"done.taken":`Taken`,"done.transferred":`Transferred to {name}`,"done.offered":`Queued for {name}, or else the next available agent`,"done.moved":`Kept for {name}`,"done.tagged":`Tagged {name}`,"done.closed":`Completed`,"done.dismissed":`Follow-up dismissed`,"done.left":`Still open, because a colleague is in it`,"failed.notYours":`Take this conversation first.`,"failed.taken":`{name} has taken this conversation in the meantime.`,"failed.unread":`Skipped: the customer has written again`,"failed.changed":`Skipped: changed in the meantime`,"failed.woken":`This conversation is no longer snoozed.`,"failed.live":`Skipped: answer this live chat on its own`,"failed.ended":`This conversation has already ended.`,"failed.target":`This team or agent cannot serve the conversation.`,unreadable:`Take this conversation to read it.`,withBot:`With the bot`,"withBot.hint":`Your reply takes over.`,takeOver:`Take over`,reopen:`Reopen`,loading:`Loading…`,pages:`List pages`,page:`Page {number}`,"page.empty":`This page has no entries.`,previous:`Previous`,next:`Next`,"contacts.search":`Search`,"contacts.example":`Name, email, phone or customer number`,"contacts.count":{one:`{count} contact`,other:`{count} contacts`},"contacts.paged":`This list is unsorted, because there are too many contacts. Search to find a person.`,"contacts.first":`The first {count} matches. Type more to narrow them.`,"contacts.none":`No contacts match.`,"contacts.empty":`No contacts yet. Customers appear here when they identify themselves, or when an admin imports them.`,"contacts.type":`Type the start of a name, or an email address, phone number or customer number.`,"view.team":`My teams`,"view.open":`Open`,"view.snoozed":`Snoozed`,"view.go":`Go to {name}`,"empty.team":`Nobody is waiting for your teams.`,"empty.open":`No conversations are open.`,"empty.snoozed":`No conversations are snoozed.`,"empty.filtered":`Nothing in this list matches.`,omitted:`Live chats not shown: {count}.`,"group.queued":`In the queue`,"group.live":`Live chats`,"group.mentions":`Mentions`,"group.waiting":`Needs reply`,"group.bot":`With the bot`,"group.answered":`Replied`,"group.snoozed":`Snoozed`,"group.follow_up":`Needs follow-up`,"status.open":`Open`,"status.late":`Waiting over {time}`,"status.overdue":`Overdue`,mentioned:`Mentioned`,unread:`Unread`,more:`Show more`,search:`Search this list`,"search.all":`Search all conversations`,filter:`Filter`,"filter.state":`Status`,"filter.queue":`Team`,"filter.service":`Service`,"filter.channel":`Channel`,"filter.agent":`Agent`,"filter.unit":`Unit`,"filter.tag":`Tag`,checked:`Only the first {count} conversations were checked. Show more checks the next ones.`,"filter.web":`Web chat`,"filter.any":`Any`,"filter.remove":`Remove filter: {label}`,"select.none":`Clear selection`,spam:`Spam`,"done.assigned":`Assigned to {name}`,undo:`Undo`,"done.restored":`Snoozed as before`,"done.undone":`Open again`,"done.merged":`Merged into another conversation`,"merge.open":`Open that conversation`,"reopen.silently":`Reopen without a message`,"note.add":`Add a note`,"note.text":`Internal note`,merge:`Merge`,"merge.title":`Merge into another email`,"merge.hint":`This conversation closes. Its messages and later replies appear in the one that you choose. A merge cannot be undone.`,"merge.none":`This customer has no other open email on this channel.`,"merge.confirm":`{source} and {target} are the same person. Replies go only to {target}.`,"merge.unverified":`{address} (not verified)`,"done.spam":`Marked as spam`,conversation:`Conversation`,gone:`This conversation does not exist, or you do not have access to it.`,erased:`This conversation was erased. Its messages and files no longer exist.`},{de:()=>N(()=>import(`./inbox-de.js`),[],import.meta.url)})
;function nf(e,{consult:t,mode:n,agent:r}){let i=e.facts.value.consults.some(e=>!e.agent&&`agent`in e.target&&e.target.agent===r)
,a=(e,t)=>({name:e,label:Y(`colleague.${e}Whom`,{name:G(r)}),run:t})
;return[...n===`consult`&&!i?[a(`conference`,()=>e.request({op:`consult`,agent:r,mode:`conference`}))]:[],a(`transfer`,()=>e.request({op:`transfer`,agent:r})),a(`remove`,()=>e.request({op:`end_consult`,consult:t}))]}
function rf({conversation:e,consult:t}){let n=[`consult`,`transfer`,`end_consult`].some(t=>e.isPending(t))
;return K(`div`,{class:`colleague-actions`,role:`group`,"aria-label":G(t.agent),children:nf(e,t).map(({name:e,label:t,run:r})=>K(U,{small:!0,title:t,disabled:n,onClick:r,children:Y(`colleague.${e}`)},e))})}
function af({conversation:e,consult:{consult:t,mode:n,target:r}}){let i=mc(r)
;return K(`li`,{children:[K(_t,{icon:_i}),K(`span`,{class:`grow cut`,children:i}),K(`span`,{class:`small-text soft`,children:Y(`people.invited.${n}`)}),nu(e.facts.value)&&K(U,{bare:!0,small:!0,"aria-label":Y(`colleague.cancelWhom`,{name:i}),onClick:()=>e.request({op:`end_consult`,consult:t}),children:Y(`notes.later`)})]})}
var of=t(async()=>(await N(async()=>{let{InviteDialog:e}=await import(`./collaboration-InviteDialog.js`)
;return{InviteDialog:e}},__vite__mapDeps([0,1,2]),import.meta.url)).InviteDialog)
,sf=t(async()=>(await N(async()=>{let{Articles:e}=await import(`./assist-assist.js`)
;return{Articles:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).Articles)
,cf=t(async()=>(await N(async()=>{let{AssistBar:e}=await import(`./assist-assist.js`)
;return{AssistBar:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).AssistBar)
,lf=t(async()=>(await N(async()=>{let{Summary:e}=await import(`./assist-assist.js`)
;return{Summary:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).Summary)
,uf=t(async()=>(await N(async()=>{let{Translation:e}=await import(`./assist-assist.js`)
;return{Translation:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).Translation)
,df=t(async()=>(await N(async()=>{let{ActionCards:e}=await import(`./actions-actions.js`)
;return{ActionCards:e}},__vite__mapDeps([10,11,1,2,12,13,5,6,7,14,15]),import.meta.url)).ActionCards)
,ff=t(async()=>(await N(async()=>{let{ActionPanel:e}=await import(`./actions-actions.js`)
;return{ActionPanel:e}},__vite__mapDeps([10,11,1,2,12,13,5,6,7,14,15]),import.meta.url)).ActionPanel)
,pf=t(async()=>(await N(async()=>{let{EmailBox:e}=await import(`./email-email.js`)
;return{EmailBox:e}},__vite__mapDeps([16,17,1,2,4,5,6,7,8,18]),import.meta.url)).EmailBox)
,mf=t(async()=>(await N(async()=>{let{NewMessage:e}=await import(`./email-email.js`)
;return{NewMessage:e}},__vite__mapDeps([16,17,1,2,4,5,6,7,8,18]),import.meta.url)).NewMessage)
,hf=t(async()=>(await N(async()=>{let{ReplyRecipients:e}=await import(`./email-email.js`)
;return{ReplyRecipients:e}},__vite__mapDeps([16,17,1,2,4,5,6,7,8,18]),import.meta.url)).ReplyRecipients)
,gf=t(async()=>(await N(async()=>{let{KeyList:e}=await import(`./commands-KeyList.js`)
;return{KeyList:e}},__vite__mapDeps([19,1,2,20]),import.meta.url)).KeyList)
,_f=t(async()=>(await N(async()=>{let{Palette:e}=await import(`./commands-Palette.js`)
;return{Palette:e}},__vite__mapDeps([21,1,2,22,5,6,7,23,4,8,24,20]),import.meta.url)).Palette)
,ep=t(async()=>(await N(async()=>{let{ParkDialog:e}=await import(`./parking-ParkDialog.js`)
;return{ParkDialog:e}},__vite__mapDeps([25,1,2]),import.meta.url)).ParkDialog)
,tp=t(async()=>(await N(async()=>{let{AwayDialog:e}=await import(`./list-AwayDialog.js`)
;return{AwayDialog:e}},__vite__mapDeps([26,1,2]),import.meta.url)).AwayDialog)
,np=t(async()=>(await N(async()=>{let{BulkBar:e}=await import(`./inbox-BulkActions.js`)
;return{BulkBar:e}},__vite__mapDeps([27,1,2,5,6,7,4,8,28]),import.meta.url)).BulkBar)
,rp=t(async()=>(await N(async()=>{let{Reply:e}=await import(`./followUps-Reply.js`)
;return{Reply:e}},__vite__mapDeps([29,1,2,4,5,6,7,8,17,18,30]),import.meta.url)).Reply)
,ip=t(async()=>(await N(async()=>{let{AfterClose:e}=await import(`./corrections-AfterClose.js`)
;return{AfterClose:e}},__vite__mapDeps([31,1,2,5,6,7,32]),import.meta.url)).AfterClose)
,ap=t(async()=>(await N(async()=>{let{MergeDialog:e}=await import(`./corrections-MergeDialog.js`)
;return{MergeDialog:e}},__vite__mapDeps([33,1,2,4,5,6,7,8,32]),import.meta.url)).MergeDialog)
,op=t(async()=>(await N(async()=>{let{Routing:e}=await import(`./routing-Routing.js`)
;return{Routing:e}},__vite__mapDeps([34,35,1,2,36]),import.meta.url)).Routing)
,sp=t(async()=>(await N(async()=>{let{Finder:e}=await import(`./search-search.js`)
;return{Finder:e}},__vite__mapDeps([37,1,2,4,5,6,7,8,22,23,24,38]),import.meta.url)).Finder)
,cp=t(async()=>(await N(async()=>{let{ItemSheet:e}=await import(`./search-search.js`)
;return{ItemSheet:e}},__vite__mapDeps([37,1,2,4,5,6,7,8,22,23,24,38]),import.meta.url)).ItemSheet)
,lp=t(async()=>(await N(async()=>{let{Matches:e}=await import(`./search-search.js`)
;return{Matches:e}},__vite__mapDeps([37,1,2,4,5,6,7,8,22,23,24,38]),import.meta.url)).Matches)
,up=t(async()=>(await N(async()=>{let{RecordDetails:e}=await import(`./search-search.js`)
;return{RecordDetails:e}},__vite__mapDeps([37,1,2,4,5,6,7,8,22,23,24,38]),import.meta.url)).RecordDetails)
,dp=t(async()=>(await N(async()=>{let{Directory:e}=await import(`./inbox-Directory.js`)
;return{Directory:e}},__vite__mapDeps([39,1,2,22,5,6,7,23,4,8,24,28]),import.meta.url)).Directory)
,fp=t(async()=>(await N(async()=>{let{SavedViews:e}=await import(`./preferences-SavedViews.js`)
;return{SavedViews:e}},__vite__mapDeps([40,1,2,41]),import.meta.url)).SavedViews)
,pp=t(async()=>(await N(async()=>{let{SaveView:e}=await import(`./preferences-SavedViews.js`)
;return{SaveView:e}},__vite__mapDeps([40,1,2,41]),import.meta.url)).SaveView)
,mp=t(async()=>(await N(async()=>{let{NotificationsDialog:e}=await import(`./preferences-Notifications.js`)
;return{NotificationsDialog:e}},__vite__mapDeps([42,1,2,41,43,44]),import.meta.url)).NotificationsDialog)
,hp=[`mine`,`team`,`open`,`snoozed`,`follow_up`,`all`]
,$=F(()=>[...hp,`contacts`].find(e=>e===W.value.view)??`mine`)
,gp=()=>matchMedia(`(max-width: 720px)`).matches
;function _p(e){let t=Object.keys(W.peek()).filter(e=>e!==`open`||gp())
;return{...Object.fromEntries(t.map(e=>[e,``])),view:e}}
var em={waiting:`team`,parked:`snoozed`}
;function tm(){let[e,t=``,n]=location.hash.slice(1).split(`/`)
;e===`contacts`&&b(_p(e)),e===`inbox`&&b({..._p(em[t]??t),...n&&{open:n}})
}
tm(),addEventListener(`hashchange`,tm);
var nm={mine:tt,team:fn,open:ut,snoozed:_i,follow_up:nn,all:gi}
,rm=({queue:e})=>B.value||!!h.value?.queues.some(t=>t.pull&&t.queue===e)
,im=e=>e.board.value?.waiting.filter(t=>rm(t)&&!e.isActive(t.session))??[]
;function am(e){let{queues:t=[],unattended:n=0,follow_ups:r=0}=e.board.value??{}
,{waiting:i,answered:a,filing:o}=e.order.value
,s=e.lists.assigned.value.filter(({status:e,unread:t,mentioned:n})=>e!==`parked`||t||n)
;return{mine:i.length+a.length+o.length+s.length,team:t.filter(rm).reduce((e,t)=>e+t.waiting,n),follow_up:r}}
function om({desk:e}){let t=am(e)
,n=e.lists.unread.value.length>0||e.order.value.waiting.length>0
,r=B.value||!!e.board.value?.unattended||_r()
;return K(`nav`,{class:`inbox-views`,"aria-label":Q(`views`),children:[hp.filter(e=>e!==`open`||r).map(e=>{let r=nm[e]
;return K(`a`,{...da(_p(e)),"aria-current":e===$.value?`true`:void 0,children:[K(r,{}),K(`span`,{class:`cut`,children:Q(`view.${e}`)}),!!t[e]&&K(`span`,{class:e===`mine`&&n?`count`:`number`,children:t[e]})]},e)}),K(fp,{})]})}
function sm(e,t=``){let n=(e?.agents??[]).filter(({agent:e,disabled:n})=>e!==t&&!n)
,r=(e?.queues??[]).map(({queue:e})=>pm(e,n))
,i=e=>lm(e)?2:e.state===`ready`?0:1
;return n.sort((e,t)=>i(e)-i(t)),[...r.map(e=>({...e,status:`${e.hint} · ${e.status}`})),...n.map(dm)]}
var cm=({state:e,load:t,capacity:n})=>e===`ready`?t<n:e!==`not_ready`&&e!==`signed_out`
,lm=({state:e})=>e===`signed_out`
;function um(e,{unit:t,present:n},r){let i=[...n.values()].filter(({audience:e})=>e===`all`).map(({agent:e})=>e)
,a=(e?.agents??[]).filter(({agent:e,units:n,disabled:a})=>!a&&n.includes(t)&&![r,...i].includes(e))
,o=(e?.queues??[]).filter(e=>e.unit===t)
;return[...a.filter(e=>!lm(e)).map(dm),...o.map(({queue:e})=>pm(e,a)),...a.filter(lm).map(dm)]}
function dm(e){let{agent:t,nick:n,skills:r,queues:i}=e
;return{value:`agent ${t}`,label:ni(e),hint:[te(r),i.map(A).join(`, `)].filter(Boolean).join(` · `),target:{agent:t},status:ti(e)||fm(e),disabled:lm(e),warning:cm(e)?``:Y(`transfer.agentAway`,{name:T(n||t)})}}
function fm({state:e,load:t,capacity:n}){return e===`signed_out`?Y(`invite.signedOut`):e!==`ready`&&e!==`not_ready`?``:`${Y(e===`ready`?`own.ready`:`own.notReady`)} · ${Y(`invite.load`,{load:t,capacity:n})}`}
function pm(e,t){let n=fo.value?at.value?.[e]:void 0
,r=n??t.some(t=>t.queues.includes(e)&&cm(t))
,i=n??t.filter(({state:t,queues:n})=>t===`ready`&&n.includes(e)).length
;return{value:`queue ${e}`,label:A(e),hint:Y(`transfer.queue`),target:{queue:e},status:Y(`invite.available`,{count:i}),disabled:!1,warning:r?``:Y(`transfer.queueAway`)}}
function mm(e){return e.code===`not_signed_in`?Y(`invite.notSignedIn`):e.code===`at_capacity`?Y(`invite.atCapacity`):z(e)}
var hm=e=>JSON.parse(e)
;function gm({name:e}){return K(`p`,{class:`row grow`,children:[K(mt,{}),K(`span`,{class:`cut`,dir:`auto`,children:e})]})}
function _m({file:e}){return e.value?K(`div`,{class:`row attached`,children:[K(gm,{name:hm(e.value)[1]}),K(U,{bare:!0,small:!0,iconLabel:Y(`responses.noFile`),icon:k,onClick:()=>e.value=``})]}):null}
var eh=36e5
,th=({kind:e})=>e===`snooze`||e===`complete`
,nh=(e,t)=>tl(t,e.facts.value.unit)||t.kind===`snooze`&&!e.canPark
,rh=e=>e?{due:new Date(sr.now()+Number(e)*eh-6e4).toISOString()}:{}
;function ih(e){let t={}
;for(let{kind:n,value:r}
of e)n===`add`||n===`remove`?t[`${n}_tags`]=[...t[`${n}_tags`]??[],r]:t[n]=n===`queue`||n===`agent`?r:rh(r);
return t}
function ah(e,{kind:t,value:n},r=e.lastShown,i=!1){t===`add`||t===`remove`?e.request({op:`tags`,[t]:[n]}):t===`queue`||t===`agent`?e.request({op:`transfer`,[t]:n}):e.isPending(t===`snooze`?`park`:`conclude`)||(t===`snooze`?e.park({after:r,...rh(n)}):e.complete({after:r,with_reply:i}))
}
var oh=e=>JSON.parse(e.draft(`uploads`).value||`[]`)
,sh=(e,t)=>e.draft(`uploads`).value=t.length?JSON.stringify(t):``
;async function ch({size:e,name:t,...n}){let r=n.response?new File([],t):await rr({id:n.id,name:t,size:e})
,i=!r&&{error:{code:`file_gone`,status:410}}
;return{...n,kept:n.id,file:r??new File([],t),sentBytes:0,...i}}
async function lh(e,t){let{files:n}=e.model
;if(!n||!t.length)return;n.enqueue(await Promise.all(t.map(ch)));
let r=t.map(({id:e})=>e)
,i=n.uploads.subscribe(t=>{let n=r.filter(e=>!t.some(({kept:t})=>t===e))
;n.length&&(r=r.filter(e=>!n.includes(e)),sh(e,oh(e).filter(({id:e})=>!n.includes(e))),ar(),r.length||i())
})
}
var uh={choices:5,letters:24}
;function dh(e,t){if(e)return JSON.parse(e);let n=t.split(`
`).map(e=>e.trim()).filter(Boolean)
;if(n.length)return{type:n.length<=uh.choices&&n.every(e=>e.length<=uh.letters)?`quick_replies`:`list`,items:n.map((e,t)=>({id:String(t+1),title:e}))}}
function fh(e,t){return!t||![`quick_replies`,`list`].includes(t.type)||tc(e,t)!==e?e:`${e}
${nc(t.items.map(({title:e=``})=>e))}`}
var ph=/!\[([^\]\n]*)\]\(file:(\d+)\)/g
,mh=1/3
,hh=e=>e.replace(/[^\p{L}\p{N}]/gu,``)
;function gh({text:e,isDeleted:t},n){let[r,i]=[hh(e),hh(n)]
;return(r.match(/.{1,5}/gu)?.filter(e=>i.includes(e))??[]).join(``).length>=r.length*(t?1:mh)}
var _h=(e=[],t=[])=>[...new Map([...e,...t].map(e=>[e.toLowerCase(),e])).values()]
,eg=(e,t)=>e.replace(ph,(e,n,r)=>t(Number(r))?`![${n}](file:${t(Number(r))})`:``)
,tg=class{constructor(e,t,n=`all`){let r=n=>or(e,`${t}.${n}`)
;this.scope=t,this.text=r(n),this.filesJson=r(`files.${n}`),this.file=r(`file`),this.content=r(`content`),this.optionsJson=r(`email`),this.attempt=r(`attempt`),this.choices=r(`choices`),this.quote=r(`quote`),this.macroJson=r(`steps`);
let i=[this.file,this.optionsJson,this.content,this.choices,this.quote,this.macroJson]
;this.partSignals=[this.text,this.filesJson,...n===`all`?i:[]]
}
get files(){return nr(this.filesJson.value)}
get options(){return JSON.parse(this.optionsJson.value||`{}`)}
get parts(){return this.partSignals.map(({value:e})=>e)}
get isEmpty(){return!this.text.value.trim()&&!this.file.value&&this.files.length===this.deletedPictures.length}
cc(e){return this.options.cc??this.options.firstCc??go(e[`staff.email_cc`]).filter(mo)}
copies(e){let{bcc:t,typedCc:n,typedBcc:r}=this.options
;return{cc:_h(this.cc(e),go(n)),bcc:_h(t,go(r))}}
get message(){let[e,t]=[dh(this.content.value,this.choices.value),Number(this.quote.value)]
;return{text:fh(this.text.value.trimEnd(),e),...e&&{content:e},...t>0&&{reply_to:t}}}
get macro(){return JSON.parse(this.macroJson.value||`{"steps":[],"text":""}`)}
get steps(){let{macro:e}=this
;return e.steps.length&&gh(e,this.text.value)?e.steps:[]}
setMacro(e){this.macroJson.value=e.steps.length?JSON.stringify(e):``
}
followText(){this.setMacro({...this.macro,isDeleted:!this.steps.length})
}
pendingKey(e=null){let[t=``,n]=this.attempt.value.split(`
`)
;return n===this.submitted(e)?t:``}
submitted(e){return JSON.stringify([this.parts.slice(0,4),e])}
idempotencyHeader(e=null){let t=this.pendingKey(e)||hr()
;return this.attempt.value=`${t}
${this.submitted(e)}`,{"Idempotency-Key":t}}
change(e){this.optionsJson.value=JSON.stringify({...this.options,...e}).replace(/^{}$/,``)
}
addFiles(e,t){let n=e.map(e=>({...tr(e),...t?.(e)&&{isInline:!0}}))
;return this.filesJson.value=ir([...this.files,...n]),n}
get deletedPictures(){let e=[...this.text.value.matchAll(ph)].map(([,,e])=>Number(e)-1)
;return this.files.flatMap(({isInline:t},n)=>t&&!e.includes(n)?n:[])}
dropDeleted(){for(let e
 of this.deletedPictures.reverse())this.removeFile(e)
}
removeFile(e){er(()=>{this.filesJson.value=ir(this.files.filter((t,n)=>n!==e)),this.text.value=eg(this.text.value,t=>t===e+1?0:t>e?t-1:t)
}),ar()
}
takeFiles(){let{files:e}=this
;return this.filesJson.value=``,e}
clear(){er(()=>{for(let e
 of this.partSignals)e.value=``;
this.partSignals.includes(this.optionsJson)&&(this.attempt.value=``)
})
}
append(e){er(()=>{this.text.value=[this.text.value,e.text.value].filter(Boolean).join(`
`),this.filesJson.value=ir([...this.files,...e.files]),e.clear()
})
}
restore([e=``,t=``,n=``,r=``,...i]){let[a,o]=[nr(t),this.options]
,s=JSON.parse(r||`{}`)
,c=e=>({[e]:[s[e],o[e]].filter(Boolean).join(`, `)||void 0})
;er(()=>{this.text.value=[e,eg(this.text.value,e=>e+a.length)].filter(Boolean).join(`
`),this.filesJson.value=ir([...a,...this.files]),this.file.value||=n,this.change({...s,...o.cc&&r&&{cc:_h(s.cc??s.firstCc,o.cc)},...o.bcc&&{bcc:_h(s.bcc,o.bcc)},...c(`typedCc`),...c(`typedBcc`)});
for(let[e,t]
of this.partSignals.slice(4).entries())t.value=i[e]||t.value
})
}
}
;function ng(e,t){let n=e.fullDraft(`all`)
,{parts:r,macro:i}=n
;return n.clear(),e.sendError.value=``,e.draft(`began`).value=``,{after:t,parts:r,undo:i.undo}}
function rg(e,t,n){let r=ng(e,t-1)
;n?ig(e,r):ar()
}
function ig(e,t){let n=e.draft(`sent`)
;n.value=JSON.stringify([...JSON.parse(n.value||`[]`),t]),og(e)
}
function ag(e,{scope:t,parts:n,undo:r=[]}){(t?new tg(e.store,t):e.fullDraft(`all`)).restore(n);
for(let t
 of r)ah(e,t);
e.to.value===`staff`&&(e.sendError.value=J(`email.undone`));
let i=t&&e.desk.open?.(t.split(`.`)[1]??``,`visit`)
;i&&(i.sendError.value=J(`email.forwardUndone`),e.desk.chosen?.peek()===e.session&&e.desk.choose?.(i.session))
}
function og(e){let{model:t}=e
,n=e.draft(`attempt`).value&&!e.isSending.value&&e.fullDraft(`all`).pendingKey()
,r=n&&t.events.value.find(({id:e})=>e===n)
;r&&rg(e,r.seq,`envelope`in r);
let i=e.draft(`sent`)
;if(!i.value)return;let{deliveries:a}=os(t).value
,o=t.events.value.filter(({seq:n,by:r,by_staff:i})=>a.has(n)&&(i===e.agent||t.isMine(r)))
,s=[]
,c=JSON.parse(i.value).filter(n=>{let[r,...i]=o.filter(({seq:e})=>e>n.after)
,{status:c=`sending`,reason:l}=a.get(r?.seq??0)??{}
;if(c!==`skipped`||l!==`cancelled`)return[`sending`,`retrying`].includes(c)&&!e.facts.value.isClosed;s.push(n);
let[,u=``,d]=n.parts
,f=r&&`envelope`in r?[]:i.slice(0,nr(u).length+ +!!d)
;for(let{seq:e}
of f)a.get(e)?.status===`sending`&&t.thread.post({op:`retract`,seq:e});
return!1})
,l=i.value
;i.value=c.length?JSON.stringify(c):``;
for(let t
 of s)ag(e,t);
i.value!==l&&ar()
}
var sg=2
,cg=12e4
,lg=[409,413,415,422]
,ug=1e3
,dg=D({})
;async function fg(e){let t=await P(`GET /v1/channels/{name}/email`,{path:{name:e}})
;return dg.value={...dg.value,[e]:t},t}
var pg=async e=>!!e&&!!(e in dg.value?dg.value[e]:await fg(e))?.whole
,mg=(e,t)=>e.facts.peek().inbox?{unless_answered:!0,after:t}:void 0
;function hg(e,t={}){e.dropDeleted();
let[n,{quote:r,signature:i}]=[e.text.value.trim(),e.options]
;if(n.split(/[*_`[]/).length>ug&&/\*|\\|\]\(/.test(n))throw J(`email.tooMuch`);return{text:n,quote:r??!0,signature:i??!0,...e.copies(t)}}
async function gg(e,t,n,r,i=`email`){let a=n.file.value?hm(n.file.value)[0]:void 0
,o=new FormData
;o.append(i,JSON.stringify({response:a,...r}));
for(let e
 of n.files){let t=await rr(e)
;if(!t)throw Y(`write.lostFile`,{file:T(e.name)});o.append(`file`,t,e.name||`file`)
}let s={path:{session:t},header:n.idempotencyHeader(),file:o,timeoutMs:cg,onProgress(){}}
,c=0
;return fr(()=>cr(e,{...s,token:E.peek()?.token}),e=>{if(e.code===`no_file_store`||e.status===429)throw e;if(c++>=sg)throw J(`unconfirmed`)})}
var _g=e=>e.code===`unread_messages`?mi(`refused.unreadReply`):z(e)
;function e_(e,{files:t}){let n=t[Number(e.field?.match(/^file\.(\d+)$/)?.[1])-1]
;return n?`${T(n.name)}: ${z({...e,field:`text`})}`:e.status===422&&/^b?cc$/.test(e.field??``)?J(`email.badCc`):_g(e)}
async function t_(e,{after:t,channel:n},r){let[i,a]=[e.fullDraft(`all`),n?.kind===`email`]
;try{if(a&&!await pg(e.facts.value.channel))return null;let n={...a?hg(i,e.facts.value.data):i.message,after:t,...mg(e,t),...ih(r)}
,{seq:o}=await gg(`POST /v1/sessions/{session}/messages`,e.session,i,n,a?`email`:`message`)
;return rg(e,o,a&&!i.isEmpty),!0}catch(t){let{code:n,status:r=0}=t instanceof dr?t:{}
;return n===`level_too_low`?null:(e.sendError.value=hi(t,e=>e_(e,i)),r===409&&(e.draft(`began`).value=``),lg.includes(r)&&n!==`message_id_reused`&&(e.draft(`attempt`).value=``),!1)}}
function n_(e){let{isOwnStart:t,channel:n,last:r}=e.facts.value
,i=t&&n!==``
,{data:a}=si(async()=>i?ga(e.session):null,`${e.session} ${i}`,r?.seq)
;return t&&(!a.value||!!a.value.hides_history)}
var r_=5
;async function i_(e,t,n){let r=[]
,i=``
;for(let t=0
;t<r_&&(t===0||i);t+=1){let t=await P(`GET /v1/threads/{thread}`,{path:{thread:e},query:{through:n,cursor:i}})
;r.push(...t.records),i=t.cursor??``
}let a=r.findIndex(e=>e.session===t)
;return(a<0?r:r.slice(0,a)).reverse()}
function a_({conversation:e,thread:t}){let n=n_(e)
,{data:r}=si(()=>i_(t,e.session,n?``:e.through),e.session+n)
;return r.value?.length?K(`nav`,{class:`thread row`,"aria-label":Y(`thread.title`),children:[K(`span`,{class:`small-text soft`,children:Y(`thread.title`)}),r.value.map(t=>K(U,{bare:!0,small:!0,"aria-current":e.past.value?.session===t.session?`true`:void 0,onClick:()=>e.past.value=t,children:[pe(t.started),` `,ei(t.started)]},t.session))]}):null}
var o_=e=>h.value?.agents.filter(({units:t,disabled:n})=>t.includes(e)&&!n)??[]
;function s_({agent:e,nick:t},n){let r=n.some(n=>n.agent!==e&&[n.agent,n.nick].map(m).includes(m(t)))
;return t&&!r?t:e}
var c_=e=>e.split(/(?:^|[\s(,;])@(?=\S)/).slice(1)
;function l_(e,t){let n=c_(e).map(m).flatMap(e=>{let n=t=>t!==``&&e.startsWith(m(t))&&!/^[-_.@]?[\p{L}\p{N}]/u.test(e.slice(m(t).length))
;return t.filter(({agent:e,nick:t})=>n(e)||n(t)).flatMap(e=>[e.agent,s_(e,t)].filter(n).map(({length:t})=>({agent:e.agent,length:t}))).sort((e,t)=>t.length-e.length)[0]?.agent??[]})
;return[...new Set(n)]}
var u_={mentions:20,words:5}
,d_=(e,t)=>c_(e).slice(0,u_.mentions).flatMap(e=>{let n=e.match(/[\p{L}\p{M}\p{N}]+/gu)?.slice(0,u_.words)??[]
,r=n.map((e,t)=>n.slice(0,t+1).join(` `))
;return r.filter((e,n)=>r.slice(0,n).every(t))})
,f_=e=>/(?:^|[\s(,;])@(\S*|\S+(?: [^\s@]*){1,4})$/.exec(e)?.[1]
,p_=5
,m_=8e3
;function h_({conversation:{model:e},me:t}){let n=e instanceof nt?Object.entries(e.composing.value):[]
,r=new Set([...n.filter(([,e])=>ht.value-e<m_).map(([e])=>e),...[...e.typists.value.keys()].flatMap(t=>e.party(t)?.agent??[])])
;r.delete(t);
let i=[...r].map(e=>T(G(e))).join(`, `)
;return K(`div`,{"aria-live":`polite`,children:i&&K(`p`,{class:`notice replying`,children:Y(`sheet.replying`,{names:i,count:r.size})})})}
function g_({contentJson:e,lines:t,isOpen:n}){let r=dh(e.value,t.value)
;return!r&&!n.value?null:K(`div`,{class:`beside`,children:[e.value&&r?K(fs,{content:r}):K(`textarea`,{name:`choices`,class:`field`,dir:`auto`,rows:3,"aria-label":Y(`choices.lines`),placeholder:Y(`choices.lines`),value:t.value,ref:e=>{e&&!t.peek()&&e.focus()
},onInput:({currentTarget:e})=>{t.value=e.value
}}),K(U,{bare:!0,small:!0,iconLabel:Y(`choices.drop`),icon:k,onClick:()=>{e.value=``,t.value=``,n.value=!1
}})]})}
function __({conversation:e}){let t=e.fullDraft(`all`)
,{macro:n,steps:r}=t
;if(pi(()=>t.followText(),[t.text.value]),R(()=>void(n.steps.length&&ra()),[JSON.stringify(n.steps)]),r.length===0)return null;let i=i=>{t.setMacro({...n,steps:r.filter(e=>e!==i)}),e.sendError.value=``
}
;return K(`div`,{class:`tags macro`,role:`status`,children:[K(`span`,{class:`small-text soft`,children:gc(`macro.also`)}),r.map(t=>{let n=_c(t)
;return K(`span`,{class:`chip ${nh(e,t)?`impossible`:``}`,children:[K(`span`,{class:`cut`,children:nh(e,t)?gc(`macro.impossible`,{step:n}):n}),K(`button`,{type:`button`,"aria-label":gc(`macro.drop`,{step:n}),disabled:e.isSending.value,onClick:()=>i(t),children:K(k,{size:`small`})})]},n)})]})}
var e1=e=>e.match(/(?:^|\n)\/([^\n/]*)$/)?.[1]??null
,t1=(e,t)=>e.replace(/\/[^\n/]*$/,()=>t)
,n1=class{constructor(e,t=``){this.found=D(null),this.activeIndex=D(0),this.typed=null,this.loading=Promise.resolve(),this.session=e,this.channel=t
}
search(e){e!==this.typed&&(this.typed=e,this.activeIndex.value=0,e===null?this.found.value=null:this.loading=this.load(e))
}
async take(){return await this.loading,this.found.value?.[this.activeIndex.value]}
async load(e){let{responses:t}=await P(`GET /v1/responses`,{query:{session:this.session,channel:this.channel,q:e}}).catch(()=>({responses:[]}))
;e===this.typed&&(this.found.value=t)
}
}
,r1=`responses`
;function i1(e,t,{isOn:n,takesSteps:r,channel:i=``}){let{text:a,content:o,file:s}=t
,c=V(()=>new n1(e,i),[e,i])
,l=n?e1(a.value):null
;R(()=>c.search(l),[c,l]);
let u=V(()=>{let e=!1
,n=!1
,i=async()=>{e=!0,c.search(e1(a.peek()));
let i=await c.take()
;i&&er(()=>{a.value=t1(a.peek(),i.text),o.value=i.content?JSON.stringify(i.content):``,i.file&&(s.value=JSON.stringify([i.name,i.file])),r&&i.effects&&t.setMacro({steps:el(i.effects),text:i.text})
}),i&&n&&setTimeout(()=>document.getElementById(`write`)?.closest(`form`)?.requestSubmit()),e=!1,n=!1
}
;return(t,r)=>{r&&e?n=!0:i()
}},[c,a,o,s,n])
,d=c.found.value?.length??0
,f=ct({id:r1,count:d,at:c.activeIndex,picks:ps,onPick:u,followsPointer:!0})
;return{finder:c,list:f,onKey:e=>n&&e1(a.peek())!==null&&c.found.peek()?.length!==0&&f.onKey(e)}}
var a1=({effects:e})=>el(e).map(_c).join(` · `)
;function o1({found:e,list:t,customer:n,channel:r,hasSteps:i}){let a=e[t.active]
;return K(`div`,{class:`responses`,children:[K(`div`,{id:r1,role:`listbox`,"aria-label":Y(`responses.title`),class:`found`,children:[e.map((e,n)=>K(`div`,{class:`response`,...t.option(n),children:[K(`b`,{class:`cut`,dir:`auto`,children:e.shortcut??e.name}),K(`span`,{class:`cut soft`,dir:`auto`,children:e.text||i&&a1(e)})]},e.name)),!e.length&&K(`p`,{class:`soft`,children:Y(`responses.none`)})]}),a&&K(s1,{response:i?a:{...a,effects:void 0},customer:n,channel:r})]})}
function s1({response:e,customer:t,channel:n}){let{text:r,content:i,file:a,effects:o}=e
,s=n?.capabilities&&no(r,i,n.capabilities)
;return K(`div`,{class:`preview`,children:[r&&K(`p`,{class:`small-text soft`,children:Y(`responses.seen`,{name:t})}),r&&!s&&K(`div`,{class:`message mine last`,children:K(`div`,{class:`what`,children:[K(ms,{text:i?tc(r,i):r,markdown:!n||n.kind===`email`}),i&&K(fs,{content:i}),a&&K(gm,{name:a})]})}),n&&K(to,{channel:n,text:r,content:i,hasFile:!!a}),o&&K(`p`,{class:`small-text`,children:`${gc(`macro.also`)} ${a1(e)}`}),K(`p`,{class:`small-text soft how`,children:[K(`kbd`,{children:`↑`}),` `,K(`kbd`,{children:`↓`}),` `,Y(`commands.choose`),` `,K(`kbd`,{children:`Enter`}),` `,Y(`responses.take`)]})]})}
function c1({conversation:e,to:t,label:n,isOnly:r}){return K(`label`,{children:[K(`input`,{type:`radio`,name:`audience`,value:t,checked:r||e.to.value===t,onChange:()=>e.to.value=t}),t===`staff`&&K(o,{size:`small`}),K(`span`,{class:`cut`,children:n})]})}
function l1(e,t,n=[]){let r=n.find(t=>nh(e,t))
,[i]=t.files.flatMap((n,r)=>{let i=!t.deletedPictures.includes(r)&&e.model.files?.checkSize(n).error
;return i?`${T(n.name)}: ${z(i)}`:[]})
;return e.sendError.value=r?gc(`macro.blocked`,{step:_c(r)}):i??``,e.sendError.value!==``}
async function u1(e,t){if(e.isSending.peek())return;let n=e.fullDraft(`all`)
,{steps:r,macro:i}=n
;n.text.value.trimEnd()!==t.text&&(n.text.value=t.text),n.setMacro({steps:r,text:t.text,undo:n.pendingKey()?i.undo:function(e,t){let{tags:n,queue:r,inbox:i}=e.facts.value
,a={kind:`agent`,value:i?.assignee??e.agent}
;return t.flatMap(({kind:e,value:t})=>e===(n.includes(t)?`remove`:`add`)?[{kind:e===`add`?`remove`:`add`,value:t}]:e===`queue`&&i?[{kind:e,value:r},a]:e===`agent`&&i?[a]:[])}(e,r)});
let a=t.next?[...r.filter(e=>!th(e)),{kind:t.next,value:``}]:r
;if(l1(e,n,r.length?a:[]))return;let o=!n.isEmpty
,s=o&&t.channel?.kind===`email`
,c=[t.text.trim()||n.content.value||n.choices.value,n.file.value,...n.files]
;if(!((s||c.filter(Boolean).length+(r.length&&a.length)>1)&&await d1(e,t,a)!==null)&&((s&&a.length?await d1(e,t,[]):null)??await f1(e,t,o))){for(let n
 of a)if(ah(e,n,t.after,o),!await m1(e,e.model.thread.outbox.at(-1)?.frame.id??``))return}}
async function d1(e,t,n){let r=e.fullDraft(`all`)
;e.isSending.value=!0;
try{if(r.steps.length&&await ra().then(()=>l1(e,r,n)))return!1;let i=await t_(e,t,n)
;if(i!==null||!t.channel?.cc)return i;let a={[oo]:r.copies(e.facts.value.data).cc.join(`, `)}
;return await m1(e,e.model.thread.post({op:`data`,set:a}))&&null}finally{e.isSending.value=!1
}}
async function f1(e,{channel:t,after:n},r){let[i,a]=[e.fullDraft(`all`),mg(e,n)]
,{macro:o,parts:s}=i
,{text:c,...l}=i.message
,u=t?.kind===`email`&&t.cc&&{cc:i.copies(e.facts.value.data).cc}
,d=c.trimStart()&&e.model.send(c,{audience:`all`,after:n,...l,...a,...u})
,[f,p]=er(()=>[p1(e,i,`all`,a),{...ng(e,e.lastShown),parts:s}])
,m=(await Promise.all([f,m1(e,d)])).every(Boolean)
;return m&&r&&t?.kind===`email`&&ig(e,p),!m&&o.steps.length&&i.setMacro({...o,isDeleted:!0}),m}
async function p1(e,t,n=`all`,r){let[i,a]=n===`all`&&t.file.value?hm(t.file.value):[]
;return i&&(t.file.value=``),await function(e,t){return sh(e,[...oh(e),...t]),lh(e,t)}(e,[...i&&a?[{id:hr(),name:a,size:0,response:i}]:[],...t.takeFiles()].map(e=>({...e,audience:n,guard:r}))),m1(e,``)}
function m1({model:e},t){let n=()=>e.thread.outbox.find(({frame:e})=>e.id===t)
,r=n()
;return new Promise(t=>{let i=S(()=>{e.outbox.value;
let[a,o]=[n(),e.files?.uploads.value??[]]
,s=!a&&!!r&&!r.tried||a?.state===`refused`||o.some(({error:e})=>e)
;!s&&(a||o.length>0)||(queueMicrotask(()=>i()),t(!s))
})
})}
function h1({desk:e,conversation:t,name:n,channel:r}){let{audience:i,inbox:o,unit:s,service:c,phase:l}=t.facts.value
,u=l!==`open`
,d=u||i!==`all`
,{to:f,isPromoted:p}=(function(e,t){let n=a(!1)
,r=t?`staff`:e.to.value
;return pi(()=>{t&&(e.to.value=`staff`),(t||r===`all`)&&(n.value=t)
},[t,e.to.value]),{to:r,isPromoted:n.value&&!t&&r===`staff`}})(t,d)
,h=f===`staff`
,g=r?.kind===`email`&&!h
,_=!h&&t.isSending.value
,v=_&&!g
,y=T(n)
,L=a(!1)
,x=t.fullDraft(f)
,S=v?t.fullDraft(`ahead`):x
,{text:H,content:w,choices:ee,file:te,quote:ne,files:E}=x
,{finder:re,list:ie,onKey:D}=i1(t.session,x,{isOn:!h,takesSteps:!0})
,ae=!h&&x.steps.length>0
,oe=re.found.value
,se=as(r)
,M=h?null:se
,ce=r?.templates.length&&!h?()=>t.dialog.value=`template`:void 0
,le=h?void 0:dh(w.value,ee.value)
,ue=t.canPark&&!h&&!M
,A=!!o&&ue
,fe=h&&(o||O(c)?.inbox)
;ia(e=>fe?[``,...d_(H.value,e)]:[],s);
let j=fe?o_(s).filter(({agent:t})=>t!==e.agent):[]
,pe=function(e,t){let n=a(``)
,r=t.length>0?document.querySelector(`#write`):null
,i=r?.value===e.value?r.selectionStart:e.value.length
,o=n.value===e.value?void 0:f_(e.value.slice(0,i))
,s=o===void 0?[]:oa(function(e,t){if(!e.includes(` `))return t;let n=m(e)
;return e.endsWith(` `)&&t.some(({agent:e,nick:t})=>e===n||m(t)===n)?[]:t.filter(({nick:t})=>` ${m(t)}`.includes(` ${n}${e.endsWith(` `)?` `:``}`))}(o,t).map(e=>({...e,value:e.agent,label:e.nick||e.agent})),o).slice(0,p_)
,c=n=>{r&&n&&(r.setRangeText(`${s_(n,t)} `,i-(o?.length??0),i,`end`),e.value=r.value,l.moveTo(0))
}
,l=ct({id:`mentions`,count:s.length,picks:({key:e})=>e===`Enter`||e===`Tab`,onPick:e=>c(s[e]),onDismiss:()=>n.value=e.value})
;return{onKey:e=>s.length>0&&!e.isComposing&&!e.altKey&&l.onKey(e),suggestions:s.length>0&&K(`div`,{id:`mentions`,class:`menu choices`,role:`listbox`,"aria-label":Y(`mention.title`),children:s.map((e,t)=>K(`div`,{...l.option(t),children:[K(`bdi`,{children:e.label}),` `,K(`span`,{class:`soft small-text`,children:e.agent})]},e.agent))}),list:l.activeId?{id:`mentions`,row:l.activeId}:void 0}}(H,j)
,me=l_(H.value,j).map(G).join(`, `)
,he=I(null)
,N=e=>{he.current=e,document.getElementById(`write`)?.closest(`form`)?.requestSubmit(),he.current=null
}
,ge=function(e,t){let[n,r]=[e.draft(`began`),e.fullDraft(`all`)]
,{isEmpty:i}=r
;return pi(()=>{n.value=i?``:n.value||String(e.lastShown),t&&r.isEmpty===!!r.options.firstCc&&r.change({firstCc:r.isEmpty?void 0:r.cc(e.facts.value.data)})
}),()=>Math.min(Number(n.value)||1/0,e.lastShown)}(t,r?.kind===`email`)
,_e=V(ge,[t.dialog.value])
,et=I(!1)
,tt=()=>et.current?document.activeElement===document.body:e.wantsToWrite
;pi(()=>{let e=document.getElementById(`write`)
;tt()&&e?.focus(),et.current||=!!e
},[g]);
let nt=ie.activeId?{id:r1,row:ie.activeId}:pe.list
,rt=g&&!gp()?J(`email.hint`):de(`write.hint`)
,it=e=>{if(t.firstUnreadSeq.value=void 0,t.sendError.value=``,L.value=!1,document.getElementById(`write`)?.focus(),!h)return void u1(t,{text:e,channel:r,after:ge(),next:he.current});if(l1(t,x))return;H.value=``;
let n=l_(e,j)
;e&&(o||u||n.length>0)?t.model.thread.post({op:`note`,text:e,mentions:n}):e&&t.model.send(e,{audience:f}),E.length&&p1(t,x,f)
}
,at=e=>{_||(x.removeFile(e),t.sendError.value=``)
}
,ot=e=>{(!_||v)&&S.addFiles(e),document.getElementById(`write`)?.focus()
}
;return K(`div`,{class:`writes`,children:[M&&K(ha,{obstacle:M,onTemplate:ce}),t.hasAssistModel&&!oe&&!u&&K(cf,{conversation:t,onSend:h||M?void 0:it}),oe&&K(o1,{found:oe,list:ie,customer:y,channel:r,hasSteps:!0}),p&&K(`p`,{class:`notice`,role:`alert`,children:Y(`write.yours`,{name:y})}),K(h_,{conversation:t,me:e.agent}),pe.suggestions,K(gs,{id:`write`,class:h?`whispers`:``,draft:S.text,onKey:e=>{if(pe.onKey(e)||D(e)||g&&!e.altKey&&!e.ctrlKey&&!e.metaKey)return!0;if(ps(e)&&(M||e.target.closest(`form`)?.reportValidity()===!1))return e.preventDefault(),!0;let t=e.isComposing?void 0:hl(e)?.name
;return!(t===`sendAndPark`&&ue)&&!(t===`sendAndComplete`&&A)?!1:(e.preventDefault(),N(t===`sendAndPark`?`snooze`:`complete`),!0)},keepsDraft:!0,box:g?(e,n)=>K(pf,{draft:x,hint:rt,isSending:_,takesFocus:tt,onKey:e,onInput:n,id:`write`,label:de(`write.label`),channel:t.facts.value.channel,model:t.model,list:nt,isReply:!0,onRemove:()=>t.sendError.value=``}):void 0,list:nt,disabled:M===`optedOut`,hint:h?Y(j.length?`mention.hint`:`write.whisperHint`):rt,hasFiles:E.length>x.deletedPictures.length||ae,onSend:it,onTyping:n=>{h||e.socket.send({op:`typing`,session:t.session,on:n})
},before:K(C,{children:[K(`div`,{class:`row`,children:[K(`fieldset`,{class:`switch`,children:[K(`legend`,{class:`unseen`,children:Y(`write.to`)}),!d&&K(c1,{conversation:t,to:`all`,label:Y(`write.toCustomer`,{name:y})}),K(c1,{conversation:t,to:`staff`,label:Y(`write.toColleagues`),isOnly:d})]}),K(`span`,{class:`grow`}),h&&K(`span`,{class:`small-text soft cut`,children:me?Y(`mention.notifies`,{names:me}):Y(`write.unseen`,{name:y})})]}),!h&&K(ts,{channel:r,data:t.facts.value.data,children:r?.cc&&K(hf,{conversation:t})}),ne.value&&!h&&K(`div`,{class:`row quoting`,children:[K(ss,{model:t.model,seq:Number(ne.value)}),K(U,{bare:!0,small:!0,icon:k,iconLabel:J(`quote.drop`),onClick:()=>ne.value=``})]})]}),after:K(C,{children:[v&&K(`p`,{class:`soft cut`,children:H.value}),!h&&K(g_,{contentJson:w,lines:ee,isOpen:L}),!h&&K(_m,{file:te}),!h&&K(__,{conversation:t}),!g&&K(us,{files:v?[...E,...S.files]:E,onRemove:at}),K(dt,{text:t.sendError.value}),r&&!h&&!g&&!M&&K(C,{children:[K(to,{channel:r,text:H.value,content:le,hasFile:te.value!==``||E.length>0}),K(lo,{channel:r,text:H.value,content:le})]}),K(`div`,{class:`row tools`,children:[!M&&!u&&!g&&K(_s,{model:t.model,onFiles:ot,small:!0}),!h&&!g&&M!==`optedOut`&&K(C,{children:[K(U,{bare:!0,small:!0,icon:on,iconLabel:Y(`responses.open`),onClick:()=>{oe||(H.value+=H.value?`
/`:`/`),document.getElementById(`write`)?.focus()
}}),K(U,{bare:!0,small:!0,iconLabel:Y(`choices.open`),icon:fi,"aria-pressed":L.value,onClick:()=>L.value=!L.value})]}),ce&&!M&&K(U,{bare:!0,small:!0,icon:mt,iconLabel:J(`template.title`),onClick:ce}),K(`span`,{class:`grow small-text soft cut key-hint`,children:!d&&!ue&&!M&&Y(h?`write.back`:`write.how`,{key:X(`whisper`)})}),ue&&K(U,{bare:!0,small:!0,class:`send-and-park`,title:X(`sendAndPark`),onClick:()=>N(`snooze`),children:K(`span`,{class:`cut`,children:Y(`park.send`)})}),A&&K(U,{bare:!0,small:!0,class:`send-and-park`,title:X(`sendAndComplete`),onClick:()=>N(`complete`),children:K(`span`,{class:`cut`,children:Y(`finish.send`)})}),K(U,{type:`submit`,primary:!0,small:!0,class:`send`,disabled:M!==null,children:[h?Y(`write.whisper`):de(_?`talk.sending`:`write.send`),` `,K(an,{mirror:!0})]})]})]})}),r&&t.dialog.value===`template`&&K(eo,{templates:r.templates,onSend:e=>t.model.thread.post({op:`send`,...e,after:_e,...mg(t,_e)}),onClose:()=>t.dialog.value=null})]})}
var g1=(e,t)=>{switch(e.type){case`queued`:case`offered`:case`away`:case`back`:case`stopped`:return null;case`identified`:return t.events.peek().find(({type:e})=>e===`identified`)?.seq===e.seq?null:ic(e,t);case`joined`:return e.party.role===`customer`?null:ic(e,t);case`concluded`:return e.agent===E.value?.agent?null:ic(e,t);case`disposition`:return ic({...e,code:j(e.code)},t);default:return ic(e,t)}}
,_1=36e5
,e0=8
,t0=720*_1
;function n0(e){let t=new Date(e+2*_1-1).setMinutes(0,0,0)
,n=t=>{let n=new Date(e)
;return n.setDate(n.getDate()+t),n.setHours(e0,0,0,0)}
,r=(8-new Date(e).getDay())%7
;return[t,n(1),n(r>1?r:r+7)]}
var r0=e=>new Date(e-new Date(e).getTimezoneOffset()*6e4).toISOString().slice(0,16)
;function i0({conversation:e}){return K(d,{label:Y(`park.go`),icon:_i,showsLabel:!0,children:[K(`p`,{class:`small-text soft`,children:Y(`park.hint`)}),n0(ht.value).map((t,n)=>K(U,{bare:!0,disabled:e.isPending(`park`),"aria-label":Y(`park.until`,{due:ca(t,ht.value)}),onClick:()=>e.park({due:new Date(t).toISOString()}),children:ca(t,ht.value)},n)),K(U,{bare:!0,icon:g,onClick:()=>e.dialog.value=`park`,children:Y(`park.options`)})]})}
var a0=`customer.language`
,o0=`customer.language_guess`
,s0=`system.reference`
,c0=e=>e.data[`customer.language`]||l0(e)
,l0=({data:e,contact:t})=>t.language||e[`system.language`]||e[`system.locale`]||``
,u0=({identity:e,link:t})=>e!==``||!!t?.verified
,d0=`agent `
,f0=`queue `
,p0=`step `
,m0=e=>(O(e)?.steps??[]).map(({step:e,title:t})=>({value:p0+e,label:t,group:Y(`transfer.step`)}))
,h0=`transfer`
;function g0({conversation:e}){let t=a(``)
,n=a(``)
,r=e.draft(`transfer`)
,i=a(!0)
,o=a(!1)
,c=oi(t.value,o.value)
,l=sm(h.value,E.value?.agent)
,u=e=>l.filter(({value:t})=>t.startsWith(e))
,f=[...u(f0),...m0(e.facts.value.service),...u(d0)]
,p=f.some(({value:e})=>e.startsWith(p0))
,m=a=>{let o=new FormData(a)
,c=String(o.get(`target`)??``).trim()
,l=s(f,c)??f.find(({value:e})=>e.slice(6).toLowerCase()===c.toLowerCase())
;if(!l){let e=f.map(({label:e})=>T(e)).slice(0,8)
;n.value=Y(`transfer.unknown`,{name:T(c),names:e.join(`, `)});
return}let u=function(e,t){return e.startsWith(p0)?{step:e.slice(5),return:t}:e.startsWith(d0)?{agent:e.slice(6)}:{queue:e.slice(6)}}(l.value,i.value)
;e.dropRejected(`transfer`),r.value.trim()&&e.model.thread.post({op:`note`,text:r.value.trim()}),e.model.thread.post({op:`transfer`,...u}),r.value=``,t.value=``,n.value=``,a.closest(`[popover]`)?.hidePopover()
}
;return K(d,{id:h0,label:Y(`transfer.go`),icon:dn,showsLabel:!0,form:!0,onToggle:e=>{o.value=e,e||([t.value,n.value]=[``,``])
},children:K(`form`,{class:`transfer`,onSubmit:e=>{e.preventDefault(),m(e.currentTarget)
},children:[K(it,{name:`target`,label:Y(p?`transfer.toOrStep`:`transfer.to`),emptyText:c,choices:f,text:t.value,onText:e=>{t.value=e,n.value=``
},error:n.value}),K(`p`,{class:`availability`,role:`status`,children:s(l,t.value)?.warning}),s(f,t.value)?.value.startsWith(p0)&&K(`label`,{class:`row`,children:[K(`input`,{type:`checkbox`,checked:i.value,onChange:({currentTarget:e})=>i.value=e.checked}),Y(`transfer.return`)]}),K(fa,{label:Y(`transfer.note`),name:`word`,lines:2,value:r.value,onInput:({currentTarget:e})=>r.value=e.value}),e.hasAssistModel&&o.value&&K(lf,{session:e.session,note:r,isAutomatic:!0,isTemporary:!0}),K(U,{type:`submit`,primary:!0,children:Y(`transfer.go`)})]})})}
var _0=30
;function ev({inbox:e,unit:t,service:n},r){let i=e?.assignee
,a=(e,t,n,r)=>({value:e,label:t,status:n,request:r})
,o=h.value&&{...h.value,agents:o_(t),queues:h.value.queues.filter(e=>e.unit===t)}
;return[...i===r?[]:[a(r,Y(`assign.me`),``,{op:`pull`,...i&&{from:i}})],...sm(o).filter(({target:e})=>`queue`in e||e.agent!==r&&e.agent!==i).map(({target:e,label:t,status:n})=>a(`agent`in e?e.agent:e.queue,t,n,{op:`transfer`,...e})),...(O(n)?.steps??[]).map(({step:e,title:t})=>a(e,t,Y(`transfer.step`),{op:`transfer`,step:e}))]}
function tv({conversation:e,me:t}){let n=a(``)
,r=a(!1)
,i=oi(n.value,r.value,e.facts.value.unit)
,o=e.facts.value.inbox?.assignee
,s=ev(e.facts.value,t)
,c=oa(s,n.value).slice(0,_0)
;return K(d,{id:h0,class:`assign`,label:Y(`assign.title`),text:o?G(o):Y(`assign.go`),icon:tt,showsLabel:!0,onToggle:e=>{r.value=e,e||(n.value=``)
},children:[K(`input`,{class:`field`,"aria-label":Y(`assign.find`),placeholder:Y(`assign.find`),value:n.value,onInput:({currentTarget:e})=>n.value=e.value,onKeyDown:t=>{let[n]=oa(s,t.currentTarget.value)
;t.key===`Enter`&&!t.isComposing&&n&&(t.preventDefault(),fe(h0),e.request(n.request))
}}),c.map(({label:t,status:n,request:r})=>K(U,{bare:!0,onClick:()=>e.request(r),children:[K(`bdi`,{class:`cut`,children:t}),` `,K(`span`,{class:`soft small-text`,children:n})]},JSON.stringify(r))),c.length===0&&K(`p`,{class:`soft`,children:i})]})}
var nv=`finish`
,rv=`finish-menu`
;function iv({conversation:e}){return K(`span`,{class:`own complete`,children:[K(U,{small:!0,icon:me,"aria-label":Y(`finish.go`),disabled:e.isPending(`conclude`),onClick:av,children:K(`span`,{class:`word`,children:Y(`finish.go`)})}),K(d,{id:rv,label:Y(`finish.long`),icon:L,form:!0,children:K(ov,{conversation:e})})]})}
var av=()=>document.querySelector(`#${nv}`)?.requestSubmit()
;function ov({conversation:e}){let{service:t,disposition:n,phase:r}=e.facts.value
,i=a(``)
,o=function(e){return(h.value?.services.find(t=>t.service===e)?.dispositions??[]).map(e=>({value:e,label:j(e)}))}(t)
,c=e.draft(`result`)
,l=e.draft(`finish`)
,d=e.isPending(`conclude`)
,f=t=>{let n=String(new FormData(t).get(`disposition`)??``).trim()
,r=s(o,n)
;if(t.closest(`[popover]`)?.togglePopover(!!n&&o.length>0&&!r),n&&o.length&&!r){let e=o.map(({label:e})=>T(e)).slice(0,8)
;i.value=Y(`finish.unknown`,{name:T(n),names:e.join(`, `)});
return}let a=r?.value??n
,c=String(new FormData(t).get(`note`)??``).trim()
;e.complete({...a?{disposition:a}:{},...c?{note:c}:{}})
}
;return K(`form`,{id:nv,class:`conclude`,onSubmit:e=>{e.preventDefault(),f(e.currentTarget)
},children:[K(it,{name:`disposition`,label:Y(`finish.result`),choices:o,text:c.value,hint:n&&j(n),onText:e=>{c.value=e,i.value=``
},error:i.value}),K(fa,{label:Y(`finish.note`),name:`note`,lines:2,value:l.value,onInput:({currentTarget:e})=>l.value=e.value}),e.hasAssistModel&&K(lf,{session:e.session,note:l,isAutomatic:r===`wrap-up`}),K(U,{type:`submit`,primary:!0,icon:me,disabled:d,children:[d?de(`talk.sending`):Y(`finish.go`),` `,K(`kbd`,{children:X(`finish`)})]}),O(t)?.inbox&&K(`div`,{class:`row`,children:[K(U,{bare:!0,small:!0,disabled:d,popovertarget:`finish-menu`,onClick:()=>e.complete({dismiss:!0}),children:Y(`finish.noReply`)}),K(U,{bare:!0,small:!0,icon:u,disabled:d,popovertarget:`finish-menu`,onClick:()=>e.complete({spam:!0}),children:Y(`finish.spam`)})]})]})}
function sv({conversation:e,isServing:t}){return K(d,{label:Y(`more.title`),icon:cn,children:[t&&K(U,{bare:!0,onClick:()=>e.close(),children:Y(`more.close`)}),K(U,{bare:!0,onClick:()=>e.leave(),children:Y(t?`more.leave`:`more.leaveCoaching`)})]})}
function cv({desk:e}){let t=e.order.value.waiting.length
;return e.onlySession?null:K(U,{bare:!0,small:!0,class:`back`,"aria-label":Y(`sheet.back`,{count:t}),onClick:()=>e.choose(null,!1),children:[K(rn,{class:`back-arrow`}),t||``]})}
var lv=e=>os(e.model).value.isEmail&&!!e.facts.value.data[`customer.subject`]
;function uv({conversation:e}){let t=e.facts.value.data[s0]
;return t?K(`bdi`,{class:`reference soft`,title:Y(`sheet.reference`),children:t}):null}
function dv({desk:e,conversation:t,onPerson:n}){let{phase:r,invitedAs:i,inbox:a,isClosed:o,data:s}=t.facts.value
,c=nu(t.facts.value)
,{value:l}=t.model.events
,d=V(()=>s[`customer.subject`]||ho(l).text,[l])
,f=l[0]?.type===`created`&&!!l[0].forwarded_from
,p={name:``,identifiers:[],channel:so(l),forward:{model:t.model,subject:s[`customer.subject`]??``,through:t.through}}
,m=I(null)
;return R(()=>{gp()&&!e.onlySession&&!document.activeElement?.offsetParent&&m.current?.focus()
},[t]),K(`header`,{children:[K(cv,{desk:e}),K(`div`,{class:`grow`,children:[K(`h2`,{class:`cut`,dir:`auto`,tabIndex:-1,ref:m,children:t.name}),!lv(t)&&K(`p`,{class:`topic cut`,dir:`auto`,title:d,children:d})]}),lv(t)&&K(`div`,{class:`subject`,children:[K(`p`,{class:`topic grow`,dir:`auto`,title:d,children:d}),K(uv,{conversation:t})]}),K(`div`,{class:`actions`,children:[c&&!a&&K(U,{bare:!0,small:!0,icon:li,iconLabel:Y(`invite.go`),title:Y(`invite.long`),onClick:()=>t.dialog.value=`invite`}),c&&ro(h.value?.channels,p).length>0&&K(U,{bare:!0,small:!0,icon:re,iconLabel:J(`email.forward`),onClick:()=>e.newMessage.value=p}),c&&a&&!f&&sa(p.channel)?.kind===`email`&&K(U,{bare:!0,small:!0,icon:tn,iconLabel:Q(`merge`),title:Q(`merge.title`),onClick:()=>t.dialog.value=`merge`}),c&&a&&K(tv,{conversation:t,me:e.agent}),!a&&(c||r===`reading`&&!o&&B.value)&&K(g0,{conversation:t}),t.canPark&&K(i0,{conversation:t}),c&&a&&K(U,{bare:!0,small:!0,icon:u,"aria-label":Y(`finish.spam`),onClick:()=>t.complete({spam:!0}),children:Q(`spam`)}),c&&K(iv,{conversation:t}),r===`open`&&i&&K(U,{small:!0,onClick:()=>t.leave(),children:Y(`colleague.leave.${i}`)}),r===`open`&&!i&&!a&&K(sv,{conversation:t,isServing:c})]}),K(U,{small:!0,class:`fold`,icon:ge,iconLabel:Y(`person.title`),onClick:n})]})}
var fv={session:``,seq:0,nick:``,status:`active`,at:``,service:``,queue:null,channel:null,agent:null,workbin:null,tags:[],overdue:!1,readable:!0,unread:!1,mentioned:!1,undelivered:!1}
,pv=({status:e})=>e===`active`||e===`wrap_up`
,mv=({status:e,readable:t,channel:n,service:r})=>e===`waiting`&&t&&!n&&!!O(r)?.inbox
;function hv({mentioned:e,inbox:t,agent:n,unread:r},i){return!!(e||(t?t.unread&&(n??i)===i:r))}
var gv=({status:e,at:t,inbox:n})=>e===`waiting`?t:n?.waiting_since??null
,_v=({at:e,inbox:t})=>t?.last_activity??e
;function ey({waiting:e,open:t}){let n=t.filter(({state:e,agent:t})=>e===`online`||t).map(e=>({...e,status:e.state===`online`?e.agent?`active`:`unassigned`:`wrap_up`}))
;return[...e.map(e=>({...e,status:`waiting`})),...n].map(e=>({...fv,...e,nick:e.nick??``,at:e.since,overdue:!!e.overdue}))}
function ty(e){let{session:t,service:n,queue:r,channel:i=null,tags:a=[],started:o}=e
,s=e.ended?e.state===`closed`?`closed`:`wrap_up`:e.parked?`parked`:`open`
,c=e.inbox?e.inbox.assignee:e.last_agent??e.agents.at(-1)??null
;return{...fv,session:t,service:n,queue:r,channel:i,tags:a,at:o,status:s,agent:c,nick:e.contact.name??``}}
var ny=[`state`,`queue`,`service`,`channel`,`agent`,`unit`,`tag`]
,ry=e=>Object.fromEntries(ny.flatMap(t=>e[t]?[[t,e[t]]]:[]))
,iy=e=>[...ny,`text`].some(t=>e[t])
,ay=[`queued`,`live`,`mentions`,`waiting`,`bot`,`answered`,`snoozed`,`follow_up`]
,oy=e=>[...new Map(e.map(e=>[e.session,e])).values()]
,sy=({tags:e,priority_tag:t})=>[...new Set(t?[t,...e]:e)]
,cy=({status:e,priority:t=0})=>e===`parked`||e===`follow_up`?0:t
,ly=3e5
;function uy({desk:e,session:t,name:n,channel:r,class:i,badges:a,wait:o,time:s,children:c}){let l=e.chosen.value===t
;return K(`li`,{class:`listed`,children:[K(`a`,{class:`line ${i} ${l?`here`:``}`,"aria-current":l?`true`:void 0,"data-session":t,...da({open:t},()=>e.choose(t)),children:[K(`span`,{class:`portrait`,children:[K(_t,{name:n,class:lc(n),.../^\p{L}/u.test(n)?{}:{icon:tt}}),K(st,{channel:r??void 0})]}),K(`span`,{class:`name`,children:[K(`b`,{class:`cut`,dir:`auto`,children:n}),a]}),o?K(dy,{...o}):K(`span`,{class:`time`,children:s}),c]}),K(`label`,{class:`select`,children:K(`input`,{type:`checkbox`,"aria-label":Q(`select`,{name:n}),checked:e.bulk.selected.value.includes(t),onChange:({currentTarget:n})=>e.bulk.select([t],n.checked)})})]})}
function dy({since:e,due:t,isOverdue:n}){let r=Date.parse(e)
,i=n?1:(ht.value-r)/(t?Date.parse(t)-r:ly)
,a=i>=1?`hot`:i>=2/3?`warm`:``
;return K(C,{children:[K(`span`,{class:`time wait ${a}`,children:ea(ri(e))}),K(`span`,{class:`tide ${a}`,style:{"--t":i.toFixed(2)}})]})}
var fy=3
,py=({agent:e,workbin:t})=>e?na(e):t?pa(t):``
;function my({session:e,readable:t,status:n,preview:r}){let i=a(null)
,o=t&&!r&&(n!==`follow_up`||B.value||_r())
;return R(()=>{let t=o
;return is(e,()=>t).then(e=>{t&&(i.value=e),t&&e?.isSample&&(po.value=!0)
}),()=>{t=!1
}},[e,o,n===`unassigned`,_a.value]),i.value}
function hy({desk:e,entry:t,found:n}){let{session:r,status:i,queue:a,channel:o,preview:s,overdue:c}=t
,l=my(t)
,u=t.subject||l?.subject
,d=gv(t)
,f=hv(t,e.agent)
,p=e.chosen.value!==r&&e.store.get(`session.${r}.draft.all`)
,m=sy(t)
,h=n?.result||t.inbox?.with_bot&&Q(`withBot`)||(n||i===`wrap_up`)&&Q(`status.${i}`)
;return K(uy,{desk:e,session:r,name:q(ac(t.nick)||ac(l?.nick)||n?.alias,r),channel:o,class:`${f?`unread`:``} ${n?`hit`:``}`,wait:d?{since:d,due:t.inbox?.reply_by,isOverdue:c}:null,time:K(`time`,{dateTime:_v(t),children:n?.time??ca(_v(t))}),badges:K(C,{children:[t.mentioned?K(`span`,{class:`count mention`,children:Q(`mentioned`)}):f&&K(`span`,{class:`dot on`,children:K(`span`,{class:`unseen`,children:Q(`unread`)})}),t.undelivered&&K(`span`,{class:`overdue`,children:Y(`followUp.undelivered`)}),t.action_unknown&&K(`span`,{class:`overdue`,children:Y(`followUp.action`)}),c&&K(`span`,{class:`overdue`,children:Y(`line.overdue`)})]}),children:[u&&K(`span`,{class:`last subject cut`,dir:`auto`,children:u}),n?.snippets||t.readable&&K(`span`,{class:`last opening cut`,dir:`auto`,children:[p?K(`b`,{class:`draft`,children:[Y(`line.draft`),` `]}):s?.from_customer===!1&&K(nn,{size:`small`}),p||s?.from_customer===!1?ls(p||(s?.text??``)):(s??l)?.text]}),K(`span`,{class:`details`,children:[K(es,{channel:o??void 0,bare:!0}),K(`span`,{class:`cut`,children:a?A(a):v(t.service)}),m.slice(0,fy).map(e=>K(`span`,{class:`chip cut ${e===t.priority_tag?`priority`:lc(e)}`,children:rt(e)},e)),m.length>fy&&K(`span`,{title:m.map(rt).join(`, `),children:[`+`,m.length-fy]}),K(`span`,{class:`cut end`,children:[h,($.value!==`mine`||t.agent!==e.agent)&&py(t)].filter(Boolean).join(` · `)})]})]})}
function gy({desk:e,conversation:t}){let{phase:n,isClosed:r,audience:i,invitedAs:a,service:o,completing:s,inbox:c}=t.facts.value
;return n===`taking`?K(`p`,{class:`done`,children:Y(`done.taking`,{name:T(t.name)})}):n===`wrap-up`&&i===`all`&&!a?K(`div`,{class:`done wrap-up`,children:[K(n2,{conversation:t}),K(`p`,{children:Y(`done.file`)}),K(ov,{conversation:t})]}):s?K(i2,{desk:e,conversation:t,text:Q(s.outcome===`spam`?`done.spam`:`done.closed`),children:K(U,{disabled:e.pulling.value.has(t.session),onClick:()=>void e.pull(t.session,c?.assignee),children:Q(`undo`)})},`completing`):r?K(C,{children:[K(ip,{desk:e,conversation:t}),K(t2,{desk:e,conversation:t})]}):o?K(C,{children:[K(n2,{conversation:t}),K(r2,{desk:e,conversation:t})]}):null}
function _y({model:e}){let t=e.events.value.findLast(({type:e})=>e===`delivery_recorded`)
;return t?.type===`delivery_recorded`&&t.outcome===`retrying`}
var e2=e=>!e.fullDraft(`all`).isEmpty&&!e.isSending.value
;function t2({desk:e,conversation:t}){let n={session:t.session}
,{disposition:r,phase:i,mergedInto:o}=t.facts.value
,{error:s,run:c}=ui()
,l=a(null)
,u=ma(()=>e.board.value?.follow_ups).value
,d=I(!1)
;d.current||=e2(t);
let f=i===`reading`||$.value===`follow_up`||d.current
,{data:p,problem:m}=si(async()=>f?P(`GET /v1/follow-ups/{session}`,{path:n}):null,`${f}`,`${u} ${t.model.events.value.length}`)
;if(p.value&&p.value.entry.reason!==`action`)return K(rp,{desk:e,conversation:t,title:Y(`followUp.${_y(t)?`delayed`:p.value.entry.reason}`),reach:m.value?void 0:p.value.reach,problem:m.value?.details,onClose:()=>e.choose(null)});if(o)return K(i2,{desk:e,conversation:t,text:Q(`done.merged`),children:!e.onlySession&&K(U,{onClick:()=>e.choose(o),children:Q(`merge.open`)})});if(l.value)return K(rp,{desk:e,conversation:t,reach:l.value,isReopening:!0,onClose:()=>l.value=null});let h=async()=>l.value=await P(`GET /v1/records/{session}/reach`,{path:n})
;return K(C,{children:[K(n2,{conversation:t}),K(i2,{desk:e,conversation:t,text:r?Y(`done.as`,{result:T(j(r))}):Y(`done.done`),children:[!e.onlySession&&!uc(t.model.events.value)&&K(U,{onClick:()=>void c(h),children:Q(`reopen`)}),K(dt,{text:s.value})]})]})}
function n2({conversation:e}){if(!e2(e))return null;let t=e.fullDraft(`all`)
,n=()=>{t.clear(),ar()
}
;return K(`div`,{class:`done row unsent`,role:`status`,children:[K(`div`,{class:`grow`,children:[K(`b`,{children:Y(`done.unsent`)}),K(ms,{text:[t.text.value,...t.files.map(({name:e})=>e)].join(`
`),markdown:!0})]}),K(U,{onClick:n,children:de(`talk.throwAway`)})]})}
function r2({desk:e,conversation:t}){let{session:n}=t
,{parked:r,assigned:i,queue:a,phase:o}=t.facts.value
,s=si(()=>P(`GET /v1/inbox/{session}`,{path:{session:n}}),n,`${r?.seq} ${i} ${a}`).data.value
,c=s&&[Q(`status.${s.status}`),py(s)].filter(Boolean).join(` · `)
,l=!!r||s?.status===`parked`
,u=B.value&&!e.onlySession&&(o===`reading`||$.value!==`mine`)
,d=l||u||s?.status===`waiting`&&rm(s)
,f=x(`inbox`,`watch`,e.isServing)
;return K(i2,{desk:e,conversation:t,text:r?Y(`done.parked`,{due:ca(r.due)}):c??``,children:[u&&K(C,{children:[K(U,{bare:!0,title:Y(`done.whyLong`),onClick:()=>t.dialog.value=`routing`,children:Y(`done.why`)}),K(`a`,{class:`button`,...f,href:`${f.href}?monitor=${n}`,children:Y(`done.coach`)})]}),d&&K(U,{primary:o===`reading`,disabled:e.pulling.value.has(n),onClick:()=>void e.pull(n,i),children:l?Y(`workbin.resume`):Q(i?`takeOver`:`take`)})]})}
function i2({desk:e,conversation:t,text:n,children:r}){let i=I(null)
,a=t.facts.value.phase===`done`
;return R(()=>{a&&document.activeElement===document.body&&i.current?.querySelector(`button`)?.focus()
},[]),K(`div`,{ref:i,class:`done row`,children:[K(`span`,{class:`grow`,children:n}),a&&K(a2,{desk:e,conversation:t,primary:!0}),a&&K(U,{onClick:()=>e.close(t.session),children:Y(`done.close`)}),r]})}
function a2({desk:e,conversation:t,primary:n=!1}){let r=e.conversations.value.get(e.order.value.waiting[0]??``)
,i=e.lists.listed.value.filter(({session:e,status:n})=>e!==t.session&&n===`open`)
,a=i.find(({session:t})=>t===e.lists.sessionAt(1))??i[0]
,o=r??(a&&{session:a.session,name:q(a.nick,a.session)})
;return!o||e.onlySession?null:K(U,{primary:n,small:!n,class:`next`,onClick:()=>e.choose(o.session),children:K(`span`,{class:`cut`,children:Y(`done.next`,{name:T(o.name)})})})}
function o2({desk:e,conversation:t}){let{closesAt:n,phase:r,present:i,customer:a,email:s,inbox:c,parked:l}=t.facts.value
,u=n?Math.max(0,(Date.parse(n)-ht.value)/1e3):0
;return en.value?r===`open`?c&&l?K(`p`,{class:`notice quiet`,children:[K(`span`,{class:`grow`,children:Y(`done.parked`,{due:ca(l.due)})}),K(U,{bare:!0,small:!0,onClick:()=>void e.pull(t.session,c.assignee),children:Y(`workbin.resume`)}),K(a2,{desk:e,conversation:t})]}):ru(t.facts.value)?K(`p`,{class:`notice quiet`,children:[K(`span`,{class:`grow`,children:[K(`b`,{children:[Q(`withBot`),`.`]}),` `,Q(`withBot.hint`)]}),K(U,{bare:!0,small:!0,onClick:()=>void e.pull(t.session,null),children:Q(`takeOver`)})]}):iu(t.facts.value)?K(`p`,{class:`notice overdue`,children:[K(gn,{}),Y(`sheet.overdue`,{name:T(t.name)})]}):n?K(`p`,{class:`notice`,children:Y(`sheet.closes`,{time:ea(u)})}):i.get(a)?.away?K(`p`,{class:`notice quiet`,children:[K(s?re:o,{}),Y(s?`sheet.awayEmail`:`sheet.away`,{name:T(t.name),email:T(s?.address??``)})]}):null:null:K(`p`,{class:`notice`,role:`status`,children:[K(ln,{}),K(`span`,{children:[K(`b`,{children:Y(`lost.since`,{time:ot(di.value)})}),` `,Y(`lost.writeOn`)]})]})}
function s2({conversation:e,past:t}){return K(C,{children:[K(`p`,{class:`notice quiet`,children:[K(`span`,{class:`grow`,children:Y(`past.title`,{service:v(t.service),day:l(t.started)})}),K(U,{small:!0,onClick:()=>e.past.value=null,children:Y(`past.back`)})]}),K(c2,{session:t.session,through:e.through},t.session)]})}
function c2({session:e,through:t}){let n=a(null)
,r=a(``)
;return R(()=>(sc(e,t).then(e=>n.value=e,e=>r.value=e instanceof dr?z(e.details):String(e)),()=>n.peek()?.dispose()),[e]),n.value?K(uo,{model:n.value,describe:g1,through:t}):K(`p`,{class:`roll waits`,role:`status`,children:r.value||Y(`past.loads`)})}
var l2={transfer:`transfer.go`,conclude:`finish.go`,leave:`more.leave`,close:`more.close`,pull:`assign.me`,accept:`offer.accept`,consult:`invite.go`,end_consult:`colleague.remove`,park:`park.go`,tags:`tags.title`,data:`language.title`}
;function u2(e,{frame:t}){return t.op===`send`?_g(e):t.op===`consult`||t.op===`transfer`?mm(e):z(e)}
function d2(e){let t=l2[e.frame.op]
;return _o(e)??(t?Y(t):e.frame.op)}
var f2=`conversation-tags`
;function p2({desk:e,conversation:t,onPerson:n}){let{model:r}=t
,{service:i,queue:a,phase:o,thread:s,audience:c,data:l,wasMentioned:u,isClosed:d,customer:f}=t.facts.value
,p=co(r)
;{let e=t
,{last:n,customer:r,inbox:i,channel:a}=e.facts.value
,o=(i||a)&&n?.by===r?n.seq:0
;R(()=>{let t=requestAnimationFrame(()=>{let t=document.querySelector(`.sheet .log [data-seq="${o}"]`)
,n=t?.closest(`.roll`)
;!t||!n||e.extraRows.peek()||t.clientHeight<n.clientHeight/2||t.getBoundingClientRect().top>=n.getBoundingClientRect().top||(n.dispatchEvent(new Event(`scroll`)),t.scrollIntoView(),n.dispatchEvent(new Event(`scroll`)))
})
;return()=>cancelAnimationFrame(t)},[o])
}let m=o===`open`&&c===`all`
,h=e=>{t.to.value=`all`,t.draft(`quote`).value=String(e),document.getElementById(`write`)?.focus()
}
,{name:g}=t
,_=nu(t.facts.value)
,y=_&&t.facts.value.inbox?.reply_due
,L=r.events.value.some(e=>e.by===f&&(e.type===`message`||e.type===`notice`&&e.kind===`file`))
,x=()=>t.dialog.value=null
,S=$.value===`all`&&!e.isActive(t.session)&&W.value.q
,H=[i&&v(i),a&&A(a)].filter((e,t,n)=>e&&n.indexOf(e)===t)
;return K(`section`,{class:`sheet`,"aria-label":Y(`sheet.title`,{name:g}),children:[K(dv,{desk:e,conversation:t,onPerson:n}),K(`div`,{class:`about`,children:[K(es,{channel:t.facts.value.channel}),p?.kind===`email`&&K(`bdi`,{class:`address cut`,children:ns(p.address)}),l[`system.spam_suspected`]&&K(`b`,{class:`suspected`,title:J(`email.spamWhy`),children:J(`email.spam`)}),oc(l)&&L&&K(`span`,{class:`left-message`,children:Y(`sheet.leftMessage`)}),K(`span`,{class:`soft cut`,children:H.join(`, `)}),K(h2,{desk:e,conversation:t}),K(`span`,{class:`grow`}),y&&K(`span`,{class:`soft`,children:Y(`sheet.replyDue`,{due:ca(y)})}),!lv(t)&&K(uv,{conversation:t})]}),S&&K(lp,{conversation:t,q:S}),s&&K(a_,{conversation:t,thread:s}),t.past.value?K(s2,{conversation:t,past:t.past.value}):K(uo,{model:r,describe:o===`reading`?ic:g1,canWrite:m||!!t.facts.value.completing,onQuote:m&&p?.capabilities?.quotes?h:void 0,Below:t.hasAssistModel?uf:void 0,prefersText:!!S,unread:t.firstUnreadSeq.value,extraRows:t.extraRows.value,through:t.through,children:[K(hc,{model:r}),K(ec,{model:r,explain:u2,describeWrite:d2,onEdit:(e,n)=>t.returnToDraft(e,n),actions:e=>K(e4,{conversation:t,entry:e})}),K(ds,{model:r,explain:z})]}),!t.past.value&&K(df,{desk:e,conversation:t}),K(o2,{desk:e,conversation:t}),o!==`open`&&K(gy,{desk:e,conversation:t}),(o===`open`||u&&!d)&&K(m2,{desk:e,conversation:t,channel:p}),_&&t.dialog.value===`invite`&&K(of,{conversation:t,onClose:x}),_&&t.dialog.value===`park`&&K(ep,{conversation:t,onClose:x}),_&&p&&t.dialog.value===`merge`&&K(ap,{desk:e,conversation:t,address:p.address,onClose:x}),t.dialog.value===`routing`&&K(op,{session:t.session,name:g,onClose:x})]})}
function m2({desk:e,conversation:t,channel:n}){let r=(sa(t.facts.value.channel)?.kind??`email`)===`email`
;return n===void 0&&r?K(`p`,{class:`done`,children:Q(`loading`)}):K(h1,{desk:e,conversation:t,name:t.name,channel:n??null})}
function h2({desk:e,conversation:t}){let{tags:n,unit:r,phase:i,isClosed:a,completing:o}=t.facts.value
,s=i===`open`||i===`wrap-up`||!!o
;return K(pc,{creates:!0,id:f2,label:Y(`tags.title`),addLabel:Y(`tags.add`),tags:n,available:c(r),onChange:s?e=>t.request({op:`tags`,...e}):a?n=>gt(`POST /v1/sessions/{session}/tags`,{path:{session:t.session},body:{id:hr(),...n}}).then(()=>t.readLateEvents()).catch(t=>e.error.value=hi(t)):void 0})}
var g2=[410,413,422]
,_2=[`already_answered`,`unread_messages`]
;function e4({conversation:e,entry:t}){let{state:n,tried:r,frame:i,refusal:a}=t
;return i.op===`send`?n===`refused`&&!g2.includes(a?.status??0)?K(U,{small:!0,onClick:()=>e.model.resend(t),children:Y(_2.includes(a?.code??``)?`pending.anyway`:`pending.again`)}):n!==`sending`||r?null:K(U,{bare:!0,small:!0,onClick:()=>e.returnToDraft(e.model.withdraw(t),t),children:Y(`pending.back`)}):null}
function t4(e){let t={name:``,identifiers:[]}
;return ro(h.value?.channels,t).length===0?[]:[{group:`others`,label:J(`new.title`),icon:ut,run:()=>e.newMessage.value=t}]}
var n4=[`break`,`lunch`,`after call work`,`training`]
;function r4(e){let t={break:`reason.break`,lunch:`reason.lunch`,"after call work":`reason.after`,training:`reason.training`,no_answer:`reason.noAnswer`}
;return Object.hasOwn(t,e)?Y(t[e]):e}
var i4=()=>h.value?.reasons.length?h.value.reasons:n4
;function a4({desk:e,onCommands:t}){let{value:n}=e.agentState
,{value:r}=e.requestedState
,i=n?.state===`ready`
,o=e.socket.state.value===`connected`&&!r
,s=(r??n?.state)===`ready`?Y(`own.ready`):Y(`own.notReady`)
,c=!i&&n?.reason&&!r?`: ${r4(n.reason)}`:``
,l=_r()?f(e.agent):void 0
,u=l?ti(l):``
,p=!i&&u||`${s}${c}`
,m=a(!1)
,h=a(!1)
;return K(`header`,{children:[K(`span`,{class:`own`,children:[K(U,{id:`ready`,small:!0,"aria-pressed":i,title:Y(i?`own.rest`:`own.go`),onClick:()=>{tf(),e.setAvailability(i?`not_ready`:`ready`)
},children:[K(`span`,{class:`dot ${i&&o?`on`:``}`}),K(`span`,{class:`cut`,children:o||!n?K(`b`,{children:p}):Y(`own.unsure`,{state:p})})]}),K(d,{label:Y(`own.menu`),icon:L,children:[K(U,{bare:!0,onClick:()=>void e.setAvailability(`ready`),children:Y(`own.ready`)}),i4().map(t=>K(U,{bare:!0,onClick:()=>void e.setAvailability(`not_ready`,t),children:[Y(`own.notReady`),`: `,r4(t)]},t)),l&&K(U,{bare:!0,onClick:()=>m.value=!0,children:u||Y(`away.go`)}),K(U,{bare:!0,onClick:()=>h.value=!0,children:Y(`own.notifications`)})]})]}),m.value&&K(tp,{agent:e.agent,onClose:()=>m.value=!1}),h.value&&K(mp,{onClose:()=>h.value=!1}),K(`span`,{class:`grow`}),t4(e).map(({label:e,run:t})=>K(U,{bare:!0,small:!0,icon:se,iconLabel:Y(`list.compose`),onClick:t},e)),K(U,{bare:!0,small:!0,class:`commands`,icon:gi,onClick:t,children:[K(`span`,{class:`unseen`,children:Y(`commands.title`)}),K(`kbd`,{children:X(`commands`)})]})]})}
function o4({desk:e}){let{state:t,reason:n}=e.agentState.value??{}
;return t!==`not_ready`||n!==`no_answer`?null:K(`div`,{class:`no-answer`,role:`alert`,children:[K(`p`,{children:Y(`own.noAnswer`)}),K(U,{small:!0,disabled:e.requestedState.value!==null,onClick:()=>void e.setAvailability(`ready`),children:Y(`own.go`)})]})}
var s4=()=>document.getElementById(`write`)?.focus()
;function c4(e,t){return[...function(e,t){let{value:n}=e.current
;if(!n)return[];let{phase:r,inbox:i}=n.facts.value
,a=nu(n.facts.value)
;return[a&&{group:`here`,label:Y(i?`assign.title`:`transfer.long`),icon:dn,key:`transfer`,run:()=>fe(`transfer`)},a&&{group:`here`,label:Y(`write.toColleagues`),icon:o,key:`whisper`,run:()=>function(e){let{value:t}=e.current
;t&&(t.to.value=t.to.value===`staff`?`all`:`staff`),s4()
}(e)},(a||r===`wrap-up`)&&{group:`here`,label:Y(`finish.long`),icon:me,key:`finish`,run:l4},...(function(e){let{value:t}=e.facts
,n=nu(t)&&!t.inbox
,r=(t.phase===`open`||t.phase===`wrap-up`)&&c(t.unit).length>0
,i=n?t.consults.filter(({agent:e})=>e):[]
;return[n&&{label:Y(`invite.long`),icon:li,key:`invite`,run:()=>e.dialog.value=`invite`},e.canPark&&{label:Y(`park.long`),icon:fn,key:`park`,run:()=>e.dialog.value=`park`},r&&{label:Y(`tags.add`),icon:un,key:`tag`,run:()=>fe(`conversation-tags`)},...i.flatMap(t=>nf(e,t)).map(({label:e,run:t})=>({label:e,run:t,icon:tt}))].filter(e=>e!==!1).map(e=>({...e,group:`here`}))})(n),a&&!!i&&{group:`here`,label:Y(`finish.spam`),icon:u,run:()=>n.complete({spam:!0})},a&&!i&&{group:`here`,label:Y(`more.close`),icon:k,run:()=>n.close()},r===`open`&&!i&&{group:`here`,label:Y(a?`more.leave`:`more.leaveCoaching`),icon:ua,run:()=>n.leave()},{group:`here`,label:Y(`person.long`),icon:pn,key:`person`,run:()=>t.showPerson()},r===`done`&&{group:`here`,label:Y(`done.close`),icon:k,run:()=>e.close(n.session)}].filter(e=>e!==!1)}(e,t),...function(e,t){let[n]=e.offers.value
,r=n?q(n.nick,n.session):``
;return[n!==void 0&&{group:`self`,label:Y(`offer.acceptWhom`,{name:r}),icon:me,key:`accept`,run:()=>e.accept(n)},n!==void 0&&{group:`self`,label:Y(`offer.declineWhom`,{name:r}),icon:k,key:`decline`,run:()=>e.decline(n)},{group:`self`,label:Y(`own.toggle`),icon:_i,key:`ready`,run:()=>function(e){e.setAvailability(e.agentState.value?.state===`ready`?`not_ready`:`ready`)
}(e)},...i4().map(t=>({group:`self`,label:`${Y(`own.notReady`)}: ${r4(t)}`,icon:_i,run:()=>void e.setAvailability(`not_ready`,t)})),...Object.keys(_d).filter(e=>e!==ef.value).map(e=>({group:`self`,label:Y(`sound.${e}`),icon:rs,run:()=>function(e){ef.value=e,gd.set(`loudness`,e),ld(_d[e])
}(e)})),{group:`self`,label:Y(`keys.title`),icon:fi,key:`keys`,run:t.showKeys},{group:`self`,label:Y(`own.signOut`),icon:an,run:()=>void et()}].filter(e=>e!==!1)}(e,t),...function(e){let t=t=>()=>{let n=e.lists.sessionAt(t)
;n&&e.choose(n)
}
,n=e.liveChats.value.map(t=>{let{last:n}=t.facts.value
,r=n?`, ${n.text.slice(0,60)}`:``
;return{group:`others`,label:`${t.name}${r}`,icon:_n,run:()=>e.choose(t.session)}})
;return[{group:`others`,label:Y(`keys.next`),icon:L,key:`next`,run:t(1)},{group:`others`,label:Y(`keys.previous`),icon:mn,key:`previous`,run:t(-1)},...n,...e.lists.assigned.value.map(({session:t,nick:n,subject:r})=>({group:`others`,label:[q(n,t),r].filter(Boolean).join(`, `),icon:_n,run:()=>e.choose(t)})),...hp.map(e=>({group:`others`,label:Q(`view.go`,{name:Q(`view.${e}`)}),icon:fi,run:()=>b(_p(e),{step:!0})}))]}(e),...t4(e),...function(e){let t=e.lists.assigned.value.filter(({status:e})=>e===`parked`)
,n=(t,n)=>({session:r,nick:i})=>({group:`others`,label:Y(t,{name:q(i,r)}),icon:n,run:()=>void e.pull(r)})
;return[...t.map(n(`workbin.resumeWhom`,fn)),...im(e).map(n(`pull.takeWhom`,_i))]}(e)]}
function l4(){let e=document.getElementById(nv)
;e?.contains(document.activeElement)?av():e?.checkVisibility()?e.querySelector(`input`)?.focus():fe(rv)
}
function u4({name:e,nth:t},n,r){let i={commands:r.showCommands,write:s4,part:d4}
;if(i[e])return i[e](),!0;if(e===`nth`&&t){let e=n.lists.sessionAt(t,!0)
;return e&&n.choose(e),e!==void 0}let a=c4(n,r).find(({key:t})=>t===e)
;return a?.run(),a!==void 0}
function d4(){let e=[document.querySelector(`.line.here`)?`.line.here`:`#ready`,`.roll`,`#write`,`.side button, .side input`].map(e=>document.querySelector(e)).filter(e=>e?.checkVisibility())
;e[(e.findIndex(e=>e?.closest(`aside, .roll, .composer`)?.contains(document.activeElement))+1)%e.length]?.focus()
}
function f4({desk:e}){return e.error.value?K(`p`,{class:`toast`,role:`alert`,children:[e.error.value,K(U,{bare:!0,small:!0,icon:k,iconLabel:Y(`trouble.close`),onClick:()=>e.error.value=``})]}):null}
var p4=`bg bn cs da el fa fi he hi hr hu id ko nb ro ru sk sv th uk ur vi`.split(` `)
,m4=(e={})=>e[`customer.language`]!==e[`customer.language_guess`]&&e[`customer.language`]||``
;function h4({conversation:e}){let{value:t}=e.facts
,n=Y(`language.title`)
;if(t.phase!==`open`||t.audience!==`all`)return c0(t)?K(il,{label:n,children:p(c0(t))}):null;let r=m4(t.data)?l0(t):c0(t)
,i=e.model.outbox.value.findLast(({frame:e,state:t})=>e.op===`data`&&t!==`refused`)
,a=i?i.frame.set:t.data
;return K(il,{label:n,children:K(g4,{label:n,emptyLabel:r?sl(`language.inferred`,{name:p(r)}):sl(`language.unknown`),chosen:m4(a),onChoose:t=>e.request({op:`data`,...t?{set:{[a0]:t},remove:[o0]}:{remove:[a0]}})})})}
function g4({label:e,emptyLabel:t,chosen:n,onChoose:r}){let i=V(()=>[...new Set([n,...le,...p4])].filter(Boolean).map(e=>({code:e,name:p(e)})).sort((e,t)=>e.name.localeCompare(t.name)),[n,oe.value])
;return K(`select`,{class:`field`,"aria-label":e,value:n,onChange:({currentTarget:e})=>r(e.value),children:[t&&K(`option`,{value:``,children:t}),i.map(({code:e,name:t})=>K(`option`,{value:e,children:t},e))]})}
function _4({conversation:e}){let{nick:t,contact:n,data:r}=e.facts.value
,{name:i}=e
,a=Object.entries(n).filter(([e,n])=>e!==`name`||n!==t)
;return K(`section`,{class:`contact-section`,children:[K(`div`,{class:`row who`,children:[K(_t,{name:i,class:`big ${lc(i)}`}),K(`div`,{class:`grow`,children:[K(`h2`,{dir:`auto`,children:i}),K(e3,{facts:e.facts.value})]})]}),K(`dl`,{class:`facts`,children:[...a,...Object.entries(r)].map(([e,t])=>K(ol,{name:e,value:t},e))})]})}
function e3({facts:e}){let{identity:t}=e
;return K(`p`,{class:`small-text soft row`,children:[u0(e)?K(hn,{size:`small`,class:`proved`}):K(pn,{size:`small`}),K(`span`,{class:`cut`,children:t?Y(`person.proved`,{identity:T(t)}):Y(u0(e)?`person.verified`:`person.said`)})]})}
var t3=[n,s0,a0,o0,`system.language`,`system.locale`]
;function n3({desk:e,conversation:t,children:n}){let{link:r,nick:i,unit:a,contact:o,data:s,phase:c,channel:l,invitedAs:u,isClosed:d,inbox:f}=t.facts.value
,{session:p}=t
,m=t.through!==``
,h=m||!B.value?p:``
,g=n_(t)
,_=B.value||m&&!d&&!g
,v=`${r?.seq} ${f?.assignee} ${c===`reading`}`
,y=nl(r?.contact_id??p,h,v,_)
,L=r?.previous
,{value:x}=y.profile.data
,S=l!==``&&!x&&(!_||!!y.profile.problem.value)
,{data:H}=si(async()=>S?ga(p):null,`${p} ${S}`)
,w=H.value?.address
,ee=w?[{kind:`channel`,scope:l,value:w,verified:!1}]:[]
,te={name:x?.attributes.name??i,identifiers:x?.identifiers??ee,channel:l}
;return K(al,{contact:y,conversation:{session:p,name:t.name,unit:a,attributes:o,hidden:[`language`],isOwnStart:g&&!_,revision:JSON.stringify([r?.seq,y.profile.data.value?.version,s])},status:K(e3,{facts:t.facts.value}),actions:K(io,{recipient:te,onOpen:t=>e.newMessage.value=t}),rareActions:!u&&(c!==`reading`||B.value)&&K(ao,{session:p,name:t.name,isOnChannel:l!==``,revision:d}),sections:n,readOnly:!m&&!B.value,selected:t.past.value?.session,onOpen:n=>{h?t.past.value=n:e.choose(n.session)
},children:[w&&K(ol,{name:`channel`,value:ns(w)}),K(h4,{conversation:t}),Object.entries(s).map(([e,t])=>!t3.includes(e)&&K(ol,{name:e,value:t},e)),L&&K(il,{label:Y(`person.previous`),children:[G(L.agent),`, `,pe(L.at)]})]})}
function r3({conversation:e}){let{present:t,me:n,consults:r}=e.facts.value
,i=[...t.values()].filter(({role:e})=>e!==`flow`)
;if(i.length===0)return null;let a=({role:t,nick:n})=>t===`customer`?q(n,e.session):n??``
;return K(`section`,{children:[K(`h2`,{children:Y(`people.title`)}),K(`ul`,{class:`people`,children:[i.map(t=>K(`li`,{class:i3(t)?`unseen-by-customer`:``,children:[K(_t,{name:a(t),highlighted:t.party===n,...t.role===`bot`?{icon:la}:{}}),K(`span`,{class:`grow cut`,dir:`auto`,children:t.party===n?Y(`people.you`):a(t)}),K(`span`,{class:`small-text soft`,children:function(e,t){if(e.away)return Y(`people.away`);if(t.model.typists.value.has(e.party))return Y(`people.writes`);let n=t.facts.value.consults.find(({agent:t})=>t===e.agent)
;return n?Y(`people.${n.mode}`):e.audience===`supervisors`?Y(`people.watches`):i3(e)?Y(`people.coaches`):e.role===`customer`?fc(t.model):e.party===t.facts.value.me?Y(`people.youAnswer`):Y(e.role===`bot`?`people.bot`:`people.answers`)}(t,e)}),nu(e.facts.value)&&r.filter(({agent:e})=>e===t.agent).map(t=>K(rf,{conversation:e,consult:t},t.consult))]},t.party)),r.filter(({agent:e})=>!e).map(t=>K(af,{conversation:e,consult:t},`invitation ${t.consult}`))]})]})}
var i3=({audience:e=`all`})=>e!==`all`
;function a3({desk:e,conversation:t,isOpen:n,onClose:r}){let{phase:i,isClosed:a,service:o,audience:s}=t.facts.value
;return K(`aside`,{tabIndex:0,class:`side ${n?`open`:``}`,"aria-label":Y(`person.title`),children:[K(U,{bare:!0,small:!0,class:`fold`,icon:k,iconLabel:Y(`person.close`),onClick:r}),i!==`taking`&&o?K(n3,{desk:e,conversation:t,children:i===`open`&&s===`all`&&!!h.value?.actions?.length&&K(ff,{conversation:t},t.session)}):K(_4,{conversation:t}),i===`open`&&O(o)?.assist&&K(sf,{conversation:t}),!a&&K(r3,{conversation:t}),(!e.isActive(t.session)||$.value===`all`)&&!e.onlySession&&K(up,{conversation:t})]})}
var o3=()=>new URLSearchParams(location.hash.slice(1)).get(`session`)?.trim().toLowerCase()||null
,s3=D(o3())
;addEventListener(`hashchange`,()=>s3.value=o3());
function c3({desk:e,session:t}){R(()=>_e(()=>e.socket.lastReceivedAt),[e]);
let n=a(!1)
,{value:r}=e.current
,i=e.offers.value.find(e=>e.session===t)
;return K(`div`,{class:`staff desk embedded`,children:[K(`main`,{children:[r&&!i?K(`div`,{class:`panel`,"data-phase":r.facts.value.phase,"data-session":t,children:[K(p2,{desk:e,conversation:r,onPerson:()=>n.value=!n.value}),K(a3,{desk:e,conversation:r,isOpen:n.value,onClose:()=>n.value=!1})]}):K(`section`,{class:`sheet wide`,"aria-label":Y(`empty.title`),children:K(`div`,{class:`empty`,children:i?K(`ul`,{"aria-label":Y(`offer.title`),children:K(eu,{offer:i,rings:!0,onAccept:()=>e.accept(i),onDecline:()=>e.decline(i)})}):K(`p`,{role:`status`,children:Y(`embedded.notYours`)})})}),K(f4,{desk:e})]}),e.newMessage.value&&K(mf,{desk:e,recipient:e.newMessage.value}),K(`footer`,{class:`status ${en.value?``:`lost`}`,children:[K(`h1`,{class:`unseen`,children:`Holdfast`}),K(`span`,{class:`grow`}),K(ft,{state:e.socket.state.value})]})]})}
var l3=5e3
,u3=6e4
,d3=[`pointermove`,`pointerdown`,`keydown`,`focus`]
,f3=Date.now()
;for(let e
 of d3)addEventListener(e,()=>f3=Date.now());
var p3=()=>!document.hidden&&Date.now()-f3<u3
;function m3(e,t){f3=Date.now();
let n=!1
,r=()=>{(n=!p3())||e()
}
,i=()=>{n&&r()
}
,a=setInterval(r,t)
;for(let e
 of d3)addEventListener(e,i);
return()=>{clearInterval(a);
for(let e
 of d3)removeEventListener(e,i)
}}
var h3=20
,g3=100
,_3=l3/4
,e6=[`mine`,`unattended`,`open`,`waiting`]
;async function t6(e,t){let n={entries:[],cursor:``,partial:!1}
,r=e6.includes(e.view)&&{order:`priority`}
;for(let i=0
;i<t.pages;i+=1){let i=await P(`GET /v1/inbox`,{query:{...e,...r,cursor:n.cursor,limit:50}})
;if(n.entries.push(...i.entries.map(e=>e.status===`waiting`?{...e,seq:0}:e)),n.partial||=i.partial,n.cursor=i.cursor??``,!n.cursor)break;t.notBefore=Math.max(t.notBefore,Date.now())+_3
}return{...n,entries:oy(n.entries)}}
var n6=class extends ai{constructor(e){let t={pages:h3,notBefore:0}
;super(()=>(t.notBefore=0,Promise.all(e.map(e=>t6(e,t))))),this.entries=F(()=>this.data.value?.flatMap(({entries:e})=>e)??[]),this.hasMore=F(()=>!!this.data.value?.some(({cursor:e})=>e)),this.scan=t
}
async readMore(e=!1){this.hasMore.peek()&&(this.scan.pages=Math.max(this.scan.pages+h3,e?g3:0),await this.load())
}
}
,r6=[`waiting`,`answered`,`filing`,`finished`]
;function i6({phase:e,since:t}){return e===`done`?`finished`:e===`wrap-up`?`filing`:t||e===`taking`?`waiting`:`answered`}
var a6={waiting:(e,t)=>o6(e.since??`~`,t.since??`~`),answered:(e,t)=>o6(t.last?.at??``,e.last?.at??``),filing:(e,t)=>o6(e.last?.at??``,t.last?.at??``),finished:(e,t)=>o6(t.doneAt,e.doneAt)}
,o6=(e,t)=>e<t?-1:+(e>t)
;function s6({desk:e,conversation:t,brief:n}){let{last:r,since:i,phase:a,customer:o,invitedAs:s,channel:c}=t.facts.value
,{value:l}=t.unread
,{name:u}=t
,d=t.model.typists.value.has(o)
,f=r?.by===t.facts.value.customer
,p=V(()=>r?f?cc(r):ls(r.text):``,[r,f])
,m=e.chosen.value===t.session||a===`done`?``:t.unsent
,h=m||(d?Y(`line.writes`):a===`taking`?Y(`line.taking`):p)
,g=K(`span`,{class:`last cut ${d?`writes`:``}`,dir:`auto`,children:[m&&K(`b`,{class:`draft`,children:[Y(`line.draft`),` `]}),h]})
,_=iu(t.facts.value)
;return K(uy,{desk:e,session:t.session,name:u,channel:c,class:`${n?`brief`:``} ${l?`unread`:``}`,wait:i&&!n?{since:i,isOverdue:_}:null,time:r&&ca(r.at),badges:K(C,{children:[l>0&&K(`span`,{class:`count`,children:[l,K(`span`,{class:`unseen`,children:[` `,Y(`line.unread`,{count:l})]})]}),K(es,{channel:c,bare:!0}),_&&K(`span`,{class:`overdue`,children:Y(`line.overdue`)}),s&&K(`span`,{class:`invited ${s}`,children:Y(`invite.${s}`)}),n&&g]}),children:!n&&g})}
function c6({title:e,class:t,action:n,children:r,count:i=r.length}){return r.length===0?null:K(`section`,{class:t,"aria-label":e,children:[K(`h2`,{children:[K(`b`,{children:e}),` `,i]}),n,K(`ul`,{children:r})]})}
var l6=[`waiting`,`answered`,`filing`]
,u6=8e3
,d6=(e,t)=>t.flatMap(t=>e.conversations.value.get(t)??[])
;function f6({session:e,name:t,facts:n}){let{service:r,queue:i,channel:a,assigned:o,tags:s,overdue:c,phase:l}=n.value
,u=l===`done`?`closed`:l===`wrap-up`?`wrap_up`:`active`
;return{...fv,session:e,nick:t,service:r,queue:i,status:u,channel:a||null,agent:o||null,tags:[...s],overdue:!!c}}
function p6({desk:e,part:t,chats:n}){return K(c6,{class:t,title:Y(`list.${t}`),children:n.map(n=>K(s6,{desk:e,conversation:n,brief:t!==`waiting`},n.session))})}
function m6({desk:e,stableOrder:{order:t,handlers:n}}){let r=l6.flatMap(n=>d6(e,t[n])).map(f6)
;return pi(()=>{e.lists.liveRows.value=r
}),K(`div`,{class:`live-chats`,...n,children:l6.map(n=>K(p6,{desk:e,part:n,chats:d6(e,t[n])},n))})}
var h6=t(async()=>(await N(async()=>{let{default:e}=await import(`./review-Review.js`)
;return{default:e}},__vite__mapDeps([45,1,2,46]),import.meta.url)).default)
,g6=200
;function _6(e,{agent:t=``,queue:n=``}){let r=t&&_r()?[{view:`parked`,agent:t}]:[]
;return{mine:[{view:e,agent:t}],team:[{view:`waiting`,queue:n},{view:`unattended`,queue:n},...r],open:[{view:e,agent:t,queue:n},...r],snoozed:[{view:`parked`,agent:t}],follow_up:[{view:e}]}[e]}
function eb({desk:e,view:t,stableOrder:{order:n,handlers:r}}){let{value:i}=W
,o=t===`mine`&&(i.agent??e.agent)===e.agent
,s=function(e,t,n){let r=_6(t,W.value)
,i=V(()=>n?e.lists.mine:new n6(r),[JSON.stringify(r)])
,a=ma(()=>am(e)[t]).value
,o=()=>n||e.bulk.selected.peek().length>0||Date.now()<i.scan.notBefore||void i.load()
;return R(()=>(e.lists.readRest=()=>i.readMore(!0),i.load(),n?void 0:()=>i.cancel()),[i,n||e.lists.revision.value]),R(()=>{let e=t===`follow_up`||!a||i.entries.peek().length===0
;i.data.peek()&&(p3()||e&&!document.hidden)&&o()
},[a]),R(()=>m3(o,l3),[i]),i}(e,t,o)
,c=function(e){let t=I(void 0)
,{value:n}=e.lists.assigned
;return t.current=[...n,t.current].find(t=>t?.mentioned&&t.session===e.chosen.value),t.current?[t.current,...n]:n}(e)
,l=a(o?g6:50)
,u=e=>function(e,t){let{nick:n,subject:r,preview:i,queue:a,service:o}=e
,s=sy(e)
,c=e.agent??e.workbin?.match(/^agent:(.*)/)?.[1]
,l=t.state===`late`&&e.status===`waiting`&&ii(e.at).heat===`hot`
,u=t.state===`overdue`&&e.overdue
,d=l||u?t.state:e.status
,f={tag:s.find(e=>e===t.tag),state:d,queue:a,service:o,agent:c,channel:e.channel??`web`,unit:O(o)?.unit}
,p=[n,r,i?.text,a&&A(a),c&&G(c),...s.map(rt)]
,h=m(t.text??``).split(/\s+/)
;return ny.every(e=>!t[e]||t[e]===f[e])&&h.every(e=>m(p.join(` `)).includes(e))}(e,i)
,d=t===`open`&&B.value?e.board.value:null
,f=d?ey(d).filter(u):[]
,p=d&&i.tag?ey(d).length:0
,h=[...f,...o?c:s.entries.value]
,g=l6.flatMap(e=>n[e])
,_=function(e,t){let n=e=>Date.parse(gv(e)??e.inbox?.last_activity??``)||0
,r=oy(e).sort((e,t)=>cy(t)-cy(e)||n(e)-n(t))
;return ay.map(e=>[e,r.filter(n=>function(e,t){return t&&e.mentioned?`mentions`:e.status===`open`?gv(e)?`waiting`:e.inbox?.with_bot?`bot`:`answered`:e.status===`parked`?t&&e.unread?`waiting`:`snoozed`:e.status===`follow_up`?`follow_up`:e.status===`waiting`?`queued`:`live`}(n,t)===e)]).filter(([,e])=>e.length>0)}(function(e,t){let n=I(t)
,r=[...t]
,i=new Set(e.bulk.selected.value)
;for(let{session:e}
of t)i.delete(e);
return n.current.forEach((t,n)=>{i.delete(t.session)&&!e.isActive(t.session)&&r.splice(n,0,t)
}),r.push(...e.bulk.restored.filter(({session:e})=>i.has(e))),n.current=r,r}(e,h).filter(e=>u(e)&&!g.includes(e.session)),o)
,v=_.flatMap(([,e])=>e)
,y=d6(e,o?n.finished:[]).filter(e=>u(f6(e))&&!v.some(({session:t})=>t===e.session))
,L=[...v,...y.map(f6)]
;pi(()=>{e.lists.viewRows.value=L
});
let x=(o||!!d)&&d6(e,g).some(e=>u(f6(e)))
,S=_.some(([,e])=>e.length>l.value)
,H=S||s.hasMore.value
,w=()=>{l.value+=50,S||s.readMore()
}
,ee=({session:t},n)=>n<l.value||t===e.chosen.value
;return K(`div`,{class:`scroll`,...r,children:[_.map(([t,n])=>K(c6,{class:`entries`,title:Q(`group.${t}`),count:n.length,action:K(tb,{desk:e,group:t,groups:new Map(_)}),children:n.filter(ee).map(t=>K(hy,{desk:e,entry:t},t.session))},t)),H&&K(U,{bare:!0,small:!0,class:`more`,onClick:w,children:Q(`more`)}),K(p6,{desk:e,part:`finished`,chats:y}),K(nb,{listing:s,view:t,isEmpty:L.length===0&&!H&&!x,omitted:d?d.more.waiting+d.more.open+p:0}),t===`follow_up`&&K(h6,{})]})}
function tb({desk:e,group:t,groups:n}){let r=n.get(t)??[]
,i=t===`queued`&&r.some(mv)&&n.get(`waiting`)
,a=t=>()=>{let n=t.map(({session:e})=>e)
;e.bulk.select(n,!0)
}
,o=Q(`select.group.label`,{group:Q(`group.${t}`)})
;return K(`div`,{class:`select-group`,children:[i&&K(U,{bare:!0,small:!0,onClick:a([...r,...i]),children:Q(`select.waiting`)}),r.length>1&&K(U,{bare:!0,small:!0,"aria-label":o,onClick:a(r),children:Q(`select.group`)})]})}
function nb({listing:e,view:t,isEmpty:n,omitted:r}){let[i,a]=[e.data.value,e.problem.value]
;if(a)return K(dt,{text:ie()?hi(a):``});let o=[n&&Q(i?iy(W.value)?`empty.filtered`:`empty.${t}`:`loading`),e.hasMore.value&&Q(`checked`,{count:e.entries.value.length}),i?.some(({partial:e})=>e)&&Q(`partial`),r>0&&Q(`omitted`,{count:r})]
;return K(`p`,{class:`remarks`,"aria-live":`polite`,children:o.filter(Boolean).join(` `)})}
var rb=[`late`,`overdue`,`waiting`,`active`,`wrap_up`,`open`]
;function ib(){let[e,t]=[W.value,function(){let{queues:e=[],services:t=[],channels:n=[],agents:r=[],units:i=[]}=h.value??{}
,a=$.value!==`mine`||B.value
;return{state:rb.map(e=>({value:e,label:Q(`status.${e}`,{time:ne(lr.value)})})),queue:e.map(({queue:e})=>({value:e,label:A(e)})),service:t.map(({service:e})=>({value:e,label:v(e)})),channel:[{value:`web`,label:Q(`filter.web`)},...n.map(({channel:e})=>({value:e,label:lt(e)}))],agent:a?r.map(e=>({value:e.agent,label:ni(e)})):[],unit:i.map(({unit:e,title:t})=>({value:e,label:t||e})),tag:c().map(e=>({value:e,label:rt(e)}))}}()]
,n=e.text??``
,r=()=>b({..._p(`all`),q:n.trim()},{step:!0})
;return K(C,{children:[K(`div`,{class:`find`,role:`search`,children:[K(gi,{}),K(`input`,{type:`search`,dir:`auto`,"aria-label":Q(`search`),placeholder:Q(`search`),value:n,onInput:({currentTarget:e})=>b({text:e.value}),onKeyDown:e=>e.key===`Enter`&&!e.isComposing&&r()}),K(d,{label:Q(`filter`),icon:sn,class:`bare`,form:!0,lazy:!0,children:K(`form`,{children:ny.filter(e=>t[e].length>(e===`tag`?0:1)).map(n=>n===`agent`&&fo.value?K(ci,{label:Q(`filter.agent`),choices:t.agent,chosen:G(e[n]??``),onChange:e=>b({agent:e})},n):K(fa,{label:Q(`filter.${n}`),emptyLabel:Q(`filter.any`),choices:t[n],value:e[n]??``,onChange:({currentTarget:e})=>b({[n]:e.value})},n))})})]}),K(`div`,{class:`chips`,children:[ny.filter(t=>e[t]).map(n=>{let r=t[n].find(({value:t})=>t===e[n])?.label??(n===`agent`?G:String)(e[n]??``)
;return K(`button`,{type:`button`,class:`chip`,"aria-label":Q(`filter.remove`,{label:r}),onClick:()=>b({[n]:``}),children:[r,K(k,{size:`small`})]},n)}),ny.some(t=>e[t])&&K(pp,{}),n!==``&&K(U,{small:!0,icon:gi,onClick:r,children:Q(`search.all`)})]})]})}
function ab({desk:e,onCommands:t}){let n=$.value===`contacts`?`mine`:$.value
;pi(()=>e.bulk.clear(),[n]);
let{value:r}=e.offers
,i=function(e){let t=a(!1)
,n=I(e.order.peek())
,r=I(void 0)
,{value:i}=e.order
;n.current=t.value?function(e,t){let n=new Set(r6.flatMap(e=>t[e]))
,r=new Set(r6.flatMap(t=>e[t]))
,i=i=>[...e[i].filter(e=>n.has(e)),...t[i].filter(e=>!r.has(e))]
;return{waiting:i(`waiting`),answered:i(`answered`),filing:i(`filing`),finished:i(`finished`)}}(n.current,i):i;
let o=()=>{clearTimeout(r.current),t.value=!1
}
,s=()=>{clearTimeout(r.current),r.current=setTimeout(o,u6),t.value=!0
}
;R(()=>o,[]);
let c={onPointerMove:s,onPointerLeave:o,onFocusIn:s,onFocusOut:o}
;return{order:n.current,handlers:c}}(e)
;return K(`aside`,{class:`lines`,"aria-label":Y(`list.title`),children:[K(`h1`,{class:`unseen`,children:Y(`list.title`)}),K(a4,{desk:e,onCommands:t}),K(`p`,{class:`unseen`,role:`alert`,children:r[0]&&_l(r[0],`notify.offer`)}),K(ob,{desk:e}),K(om,{desk:e}),K(o4,{desk:e}),K(sb,{desk:e}),K(`ul`,{class:`offers`,"aria-label":Y(`offer.title`),children:r.map((t,n)=>K(eu,{offer:t,rings:n===0,onAccept:()=>e.accept(t),onDecline:()=>e.decline(t)},t.reservation))}),K(m6,{desk:e,stableOrder:i}),n===`all`?K(sp,{desk:e}):K(C,{children:[K(ib,{}),K(eb,{desk:e,view:n,stableOrder:i},n)]}),K(np,{desk:e})]})}
function ob({desk:e}){let t=[...e.liveChats.value.filter(({facts:e})=>iu(e.value)).map(({name:e})=>Y(`sheet.overdue`,{name:T(e)})),...e.lists.unread.value.map(({nick:e,session:t})=>Y(`notify.reply`,{name:T(q(e,t))}))]
;return K(`p`,{class:`unseen`,"aria-live":`assertive`,children:t.join(` `)})}
function sb({desk:e}){let t=({model:e})=>e.outbox.value.some(({state:e,frame:t})=>e===`refused`&&t.kind!==`read`)||e.files?.uploads.value.some(({error:e})=>e)
,n=[...e.conversations.value.values()].filter(n=>!n.isHeld&&n!==e.current.value&&t(n))
;return K(`div`,{class:`rejected`,"aria-live":`assertive`,children:n.map(({session:t,name:n})=>K(U,{small:!0,icon:gn,onClick:()=>e.choose(t),children:K(`span`,{class:`cut`,children:Y(`list.rejected`,{name:T(n)})})},t))})}
var cb=2
,lb=({frame:e})=>e.op===`send`||e.op===`note`
;function ub({desk:e}){let{value:t}=e.agentState
,n=t?.load??0
,r=t?.work?.map(({work:e,weight:t})=>`${T(e)} (${t})`).join(`, `)
,i=[...e.conversations.value.values()].reduce((e,{model:t})=>e+t.outbox.value.filter(lb).length,0)
,a=[...e.board.value?.queues??[]].sort((e,t)=>t.waiting-e.waiting).slice(0,cb)
;return K(C,{children:[t&&K(`span`,{children:[K(`b`,{children:n}),` `,Y(n===t.busy?`status.room`:`status.load`,{capacity:t.capacity??0})]}),r&&K(`span`,{class:`cut`,children:Y(`status.external`,{names:r})}),a.map(({queue:e,waiting:t,longest_since:n})=>K(`span`,{children:[A(e),`:`,` `,t?Y(`status.line`,{count:t,time:n?ea(ri(n)):``}):Y(`status.nobody`)]},e)),!en.value&&K(C,{children:[i>0&&K(`span`,{children:Y(`status.unsent`,{count:i})}),K(`button`,{type:`button`,class:`keys`,onClick:()=>e.socket.probe(),children:Y(`status.try`)})]}),od.value&&ef.value!==`off`&&K(`span`,{class:`mute`,children:Y(`status.mute`)})]})}
function db({desk:e}){let t=e.agentState.value?.state===`ready`
,n=e.lists.listed.value.length>0||Object.values(am(e)).some(Boolean)
,r=e.board.value?.queues.reduce((e,{waiting:t})=>e+t,0)
,[i]=e.offers.value
;return i?K(`section`,{class:`sheet wide`,"aria-label":Y(`empty.title`),children:K(`div`,{class:`empty`,children:[K(pb,{}),K(`h2`,{children:_l(i,`title.offer`)}),K(`p`,{children:Y(`empty.offer`,{key:X(`accept`)})})]})}):K(`section`,{class:`sheet wide`,"aria-label":Y(`empty.title`),children:K(`div`,{class:`empty`,children:[K(pb,{}),K(`h2`,{children:r?Y(`empty.queued`,{count:r}):Y(n||r===void 0?`empty.some`:`empty.nobody`)}),K(`p`,{children:Y(t?`empty.ready`:`empty.notReady`)}),!t&&e.agentState.value&&K(U,{primary:!0,onClick:()=>{tf(),e.setAvailability(`ready`)
},children:Y(`own.go`)})]})})}
function fb({desk:e,session:t}){let{value:n}=e.visits.reading
,r=n?.problem.value
,i=e.lists.entryOf(t)
,a=i?.readable===!1
,o=r?.code===`session_erased`?`erased`:`gone`
,s=i?q(i.nick,t):Q(`conversation`)
;return K(`section`,{class:`sheet wide`,"aria-label":s,children:[K(`header`,{children:[K(cv,{desk:e}),K(`h2`,{class:`cut`,dir:`auto`,children:s})]}),K(`div`,{class:`empty`,children:[K(`p`,{role:`status`,children:Q(a?`unreadable`:r||!n?o:`loading`)}),a&&K(U,{primary:!0,disabled:e.pulling.value.has(t),onClick:()=>void e.pull(t),children:Q(`take`)})]})]})}
var pb=()=>K(`svg`,{class:`kelp`,viewBox:`0 0 320 190`,width:`320`,height:`190`,"aria-hidden":`true`,children:[K(`path`,{class:`sea`,d:`M20 20c20 0 20 5 40 5s20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5`}),K(`path`,{class:`leaf`,d:`M159 121Q154 110 142 105Q148 117 159 121zM161 109Q172 109 182 98Q168 99 161 109zM163 96Q158 85 145 79Q151 92 163 96zM165 82Q177 81 186 70Q172 72 165 82zM165 67Q159 57 146 53Q154 65 165 67zM164 51Q175 48 182 35Q169 40 164 51zM161 33Q163 22 155 11Q154 25 161 33zM135 127Q126 122 116 127Q126 132 135 127zM125 111Q133 105 134 93Q125 100 125 111zM118 93Q111 85 99 85Q107 94 118 93zM115 73Q126 72 131 61Q120 64 115 73zM117 53Q124 45 121 34Q114 43 117 53zM186 128Q188 119 180 110Q178 122 186 128zM194 114Q204 117 214 109Q202 107 194 114zM199 97Q196 87 185 82Q189 94 199 97zM201 79Q211 78 216 67Q205 70 201 79zM198 60Q202 51 195 42Q192 53 198 60z`}),K(`path`,{class:`rock`,d:`M108 186c-3-15 18-26 50-26 34 0 57 10 54 26z`}),K(`path`,{class:`stem`,d:`M160 150C150 118 176 86 160 30M160 150C128 128 108 92 118 50M160 150C196 130 206 96 198 58`}),K(`path`,{class:`stem`,d:`M160 150C156 160 136 156 126 172M160 150C160 162 148 162 145 178M160 150C164 160 184 156 194 172M160 150C160 162 172 162 175 178M160 150C161 162 159 168 160 180`})]})
,mb=5e3
,hb=D(!1)
,gb=F(()=>!fo.value||hb.value||$.value===`open`||$.value===`all`)
;function _b(e){e.state.peek()===`connected`&&e.send({op:`follow`,what:`board`,parts:gb.peek()?[`queues`,`waiting`,`open`]:[`queues`]})
}
var e8
;async function t8(){let{services:e,revision:t}=h.peek()??{}
;if(!e?.some(ce)||t&&t===e8)return;let n=await P(`GET /v1/workbins`,{query:fo.peek()?{agents:`none`}:{}}).catch(()=>null)
;n&&([i.value,e8]=[n.workbins,t])
}
async function n8({socket:e,lists:t,board:n}){let r=fo.peek()&&n.peek()!==null
;r&&(_b(e),await gr(Math.random()*mb),e.state.peek()!==`connected`)||(await ra(),r||_b(e),await t8(),t.refresh(r?[0]:void 0))
}
var r8=class extends Error{}
;function i8(e){let{code:t}=e
;return t===`unread_messages`?Q(`failed.unread`):t===`not_assigned`||t===`not_in_session`?Q(`failed.notYours`):t===`session_closed`||t===`session_stopped`?Q(`failed.ended`):t===`no_target`?Q(`failed.target`):z(e)}
var a8=e=>e instanceof r8?e.message:hi(e,i8)
,o8=4
,s8=class{constructor(e){this.selected=D([]),this.results=D([]),this.total=D(0),this.restored=[],this.startedAt=0,this.running=Promise.resolve(),this.selectionMarks=new Map,this.rows=e
}
get isRunning(){return this.results.value.length<this.total.value}
clear(){this.restored=[],this.selected.value=[],this.isRunning||(this.total.value=0)
}
select(e,t){let[n,r]=[new Set(e),new Set(this.selected.value)]
,i=sr.now()
;r.size===0&&(this.startedAt=i,this.selectionMarks.clear());
for(let{session:e,seq:t}
of this.rows())n.has(e)&&!r.has(e)&&this.selectionMarks.set(e,{at:i,seq:t});
let a=this.selected.value.filter(e=>!n.has(e))
;this.selected.value=t?[...a,...e]:a
}
restore(e){this.restored=e,this.selected.value=e.map(({session:e})=>e)
}
asSelected(e){return{...e,seq:this.selectionMarks.get(e.session)?.seq||e.seq}}
selectedAt({session:e}){return this.selectionMarks.get(e)?.at??this.startedAt}
run(e,t,n=1){this.results.value=[],this.total.value=e.length;
let r=e.map(e=>[this.asSelected(e),this.selectedAt(e)]).values()
;return this.selectionMarks.clear(),this.startedAt=sr.now(),this.running=Promise.all(Array.from({length:n},()=>this.runEach(r,t))),this.running}
stop(){this.total.value=Math.min(this.total.value,this.results.value.length+1)
}
async undo(e){this.stop(),await this.running;
let t=this.results.value.filter(({isUndoable:e})=>e)
,n=t.map(({entry:e})=>e)
;t[0]&&await this.run(n.reverse(),t[0].undo??e,o8)
}
async runEach(e,t){for(let[n,r]
of e){if(!this.isRunning)return;let e=await t(n,r).then(e=>typeof e==`string`?{entry:n,isDone:!0,text:e}:{entry:n,isDone:!0,...e,isUndoable:!0},e=>({entry:n,isDone:!1,text:a8(e)}))
;this.results.value=[...this.results.value,e],e.isDone&&this.select([n.session],!1)
}}
}
;function c8(e,t){if(e.awaitsUploads.peek())return;let n=t=>e.facts.value.phase===`open`&&e.model.outbox.value.some(({frame:e,state:n})=>e.op===`send`&&n===t)
,r=()=>n(`refused`)||!!e.model.files?.uploads.value.some(({error:e})=>e)
,i=()=>!r()&&(e.isSending.value||n(`sending`)||!!e.draft(`uploads`).value||!!e.model.files?.uploads.value.length)
,a=()=>{r()?e.sendError.value=Y(`finish.fileFailed`):t()
}
;if(!w(i)){w(a);
return}let o=Y(`finish.uploading`)
;e.sendError.value=o,e.awaitsUploads.value=!0;
let s=S(()=>{i()||queueMicrotask(()=>{s(),e.awaitsUploads.value&&(e.awaitsUploads.value=!1,[o,``].includes(e.sendError.value)&&(e.sendError.value=``,a()))
})
})
}
var l8=30
,u8=3e3
,d8=5
,f8=[`created`,`message`,`message_edited`,`message_deleted`,`attachment_pending`,`attachment_failed`,`delivery_recorded`,`delivery_status`,`resend_requested`,`queued`,`assigned`,`left`]
,p8=class{constructor(e){this.since=D(null),this.isOutdated=!1,this.isReading=!1,this.read=e
}
async refresh(){if(this.isOutdated=!0,!this.isReading){this.isReading=!0;
for(let e=0
;this.isOutdated&&e<=d8;){await new Promise(t=>setTimeout(t,e?u8:l8)),this.isOutdated=!1;
try{this.since.value=await this.read(),e=0
}catch{this.isOutdated=!0,e+=1
}}this.isReading=!1
}}
}
,m8=e=>P(`GET /v1/sessions/{session}`,{path:{session:e}})
,h8=[`data`,`delivery_target_added`,`delivery_target_removed`]
,g8=[`inbox_changed`,`completing`,`completion_canceled`,`closed`,`parked`,`tags_changed`,`transferred`]
,_8=class{constructor(e,t,n){this.firstUnreadSeq=D(void 0),this.past=D(null),this.dialog=D(null),this.sendError=D(``),this.isSending=D(!1),this.awaitsUploads=D(!1),this.extraRows=D(0),this.reportedSeen=0,this.canSnoozeLive=D(!1),this.seenSeq=D(0),this.latestFacts=tu,this.session=e,this.store=t.store,this.agent=t.agent,this.source=D(n),this.to=D(this.draft(`to`).value?`staff`:`all`),this.to.subscribe(e=>this.draft(`to`).value=e===`staff`?e:``),this.desk=t;
let r=sr.now()
,i=()=>n!==`record`&&!this.latestFacts.inbox&&!this.latestFacts.isClosed
,a=new p8(async()=>{let n=i()&&(t.conversations?.peek().has(e)??!0)?await(t.readStatus??m8)(e):{}
;return this.canSnoozeLive.value=!!n.can_snooze,n.waiting_since??null})
,o=o=>{n!==`record`&&Date.parse(o.at)>=r&&(g8.includes(o.type)&&t.lists?.refresh(),this.latestFacts.phase===`open`||this.latestFacts.phase===`wrap-up`)&&(this.source.value=`own`),o.type===`linked`&&o.relation===`merged_from`&&function(e,t,n){for(let r
 of[`all`,`staff`]){let[i,a]=[new tg(e.store,`session.${t}.draft`,r),e.fullDraft(r)]
;if(!i.parts.some(Boolean))continue;let o=_h(a.cc(n),i.cc({}))
;i.quote.value=``,a.restore(i.parts),r===`all`&&a.change({cc:o}),i.clear()
}}(this,o.linked_session,this.latestFacts.data),o.type===`created`&&o.reopens&&n!==`record`&&function(e,t){let n=`session.${t}.draft`
,r=t=>e.store.get(`${n}.${t}`)
;if(!(r(`all`)||r(`files.all`))||r(`attempt`))return;let i=new tg(e.store,n)
;i.quote.value=``,e.fullDraft(`all`).restore(i.parts),i.clear()
}(this,o.reopens),ee(o)&&t.rechecks?.soon(e);
let s=o.type===`message_redacted`&&o.field?this.model.eventList:[o]
;this.latestFacts=s.reduce((e,n)=>function(e,t,n){switch(t.type){case`created`:{let{service:e,channel:r=``,contact:i={},data:a={},identity:o=``,unit:s=``,thread:c=``}=t
,l=(t.by_staff??a[`system.started_by`])===n
;return{...tu,service:e,channel:r,unit:s,thread:c,contact:i,data:a,identity:o,isOwnStart:l}}case`joined`:return du(e,t.party,n);case`left`:return fu(e,t,n);case`away`:case`back`:return{...e,present:gu(e.present,t.party,{away:t.type===`away`})};case`message`:return pu(e,t);case`notice`:return hu(e,t);case`attachment_pending`:return pu(e,{...t,type:`message`,text:t.name??``});case`message_edited`:return su(e,t.of,t.text,t.seq);case`message_deleted`:return su(e,t.of,``);case`message_redacted`:return t.field?e:cu(e,t);case`reaction`:return t.emoji?{...e,last:{seq:t.seq,text:t.emoji,at:t.at,by:t.by??0}}:e;case`data`:return{...e,data:_u(e.data,t.set,t.removed)};case`delivery_target_added`:return t.kind===`email`?{...e,email:{target:t.target,address:t.address??``}}:e;case`delivery_target_removed`:return t.target===e.email?.target?{...e,email:null}:e;case`note`:return t.mentions?.includes(n)?{...e,mention:t.seq,wasMentioned:!0}:e;case`transferred`:return e.inbox&&`step`in t.to?ou({...e,inbox:null,parked:null},t.at):e;case`idle_alert`:return{...e,closesAt:t.closes_at};case`queued`:return{...e,queue:t.queue};case`assigned`:return lu(e,t,n);case`disposition`:return{...e,disposition:t.code};case`closed`:{let t=e.phase===`open`?`wrap-up`:e.phase
;return{...e,isClosed:!0,phase:t,since:null,closesAt:null,parked:null,overdue:null,completing:null}}case`concluded`:{let r=t.agent===e.assigned?{...e,assigned:``}:e
;return t.agent===n?ou(r,t.at):r}case`stopped`:return ou(e,t.at);case`identified`:case`consult_requested`:case`consult_offered`:case`consult_offer_ended`:case`consult_accepted`:case`consult_ended`:case`parked`:case`unparked`:case`inbox_changed`:case`seen`:case`completing`:case`completion_canceled`:case`linked`:case`rule_applied`:case`action`:case`tags_changed`:case`follow_up_resolved`:case`reply_deadline_missed`:return uu(e,t,n);default:return t.type,e}}(e,n,t.agent),this.latestFacts),i()&&((o.type===`notice`?o.kind===`file`||o.kind===`url`:f8.includes(o.type))||h8.includes(o.type))&&a.refresh()
}
;this.model=n===`record`?rc(e,{onEvent:o}):t.socket.open(e,{serverStarts:n===`assigned`,onEvent:o});
let s=F(()=>this.model.events.value.length?this.latestFacts:tu)
;this.facts=F(()=>n===`record`?{...s.value,phase:`reading`,isClosed:!0}:function(e,t){if(e.invitedAs===`consult`)return e;let n=e.inbox?e.inbox.waiting_since??null:t
;return{...e,since:e.isClosed||e.parked||!au(e)?null:n}}(function(e,t){return e.inbox?{...e,phase:e.isClosed||e.completing?`done`:`open`,audience:`all`,invitedAs:null}:t&&(e.phase===`taking`||e.phase===`done`)?{...e,phase:`reading`}:e}(s.value,this.source.value===`visit`),a.since.value)),S(()=>{if(this.facts.value.phase===`done`)for(let e
 of[`finish`,`result`,`park`])this.draft(e).value=``
}),F(()=>!!this.facts.value.inbox&&this.facts.value.mention).subscribe(e=>{e&&!this.draft(`all`).peek()&&(this.to.value=`staff`)
}),function(e){e.draft(`attempt`).value&&e.fullDraft(`all`).pendingKey()&&(e.sendError.value=J(`unconfirmed`)),lh(e,oh(e));
for(let t
 of[e.model.events,e.isSending])t.subscribe(()=>og(e));
S(()=>function(e){let t=e.fullDraft(`ahead`)
;if(!t.parts.some(Boolean)||e.isSending.value)return;let n=e.fullDraft(`all`)
;n.pendingKey()||n.append(t)
}(e))
}(this),this.unread=F(()=>this.unreadSeqs().length)
}
get name(){let{nick:e,contact:t}=this.facts.value
;return q(ac(e)||t.name,this.session)}
get isHeld(){let{inbox:e,phase:t}=this.facts.value
;return!e&&t!==`reading`}
get through(){let{value:e}=this.facts
;return au(e)&&(!e.inbox||e.inbox.assignee===this.agent)?this.session:``}
get hasPendingWrites(){return this.isSending.value||this.draft(`sent`).value||this.draft(`uploads`).value?!0:this.model.outbox.value.some(({frame:e})=>e.kind!==`read`)||!!this.model.files?.uploads.value.length}
draft(e){return or(this.store,`session.${this.session}.draft.${e}`)}
fullDraft(e){return new tg(this.store,`session.${this.session}.draft`,e)}
get unsent(){return this.draft(`all`).value.trim()||this.draft(`staff`).value.trim()}
returnToDraft(e,{frame:t}){this.to.value=t.audience===`staff`||t.op===`note`?`staff`:`all`;
let n=this.draft(this.to.value)
;n.value=n.value?`${e}
${n.value}`:e,t.content&&(this.draft(`content`).value=JSON.stringify(t.content)),t.reply_to&&(this.draft(`quote`).value=String(t.reply_to))
}
dropRejected(e){let{value:t}=this.model.outbox
;for(let n
 of t)n.frame.op===e&&n.state===`refused`&&this.model.withdraw(n)
}
request(e){this.dropRejected(e.op),this.model.thread.post(e)
}
isPending(e){return e===`conclude`&&this.awaitsUploads.value?!0:this.model.outbox.value.some(({frame:t,state:n})=>t.op===e&&n!==`refused`)}
get hasAssistModel(){return O(this.facts.value.service)?.assist_model===!0}
get canPark(){let{value:e}=this.facts
,t=O(e.service)
,n=t?.leave_message&&e.data[`system.deferred`]
;return nu(e)&&!!(e.inbox||t?.async||n||this.canSnoozeLive.value)}
park(e={}){this.request({op:`park`,after:this.lastShown,...e})
}
complete({after:e=this.lastShown,with_reply:t,...n}={}){c8(this,()=>{let r=this.facts.peek().inbox&&{undoable:!0,...t&&{with_reply:t}}
;this.request({op:`conclude`,after:e,...r,...n})
})
}
close(){let e=this.lastShown
;c8(this,()=>this.request({op:`close`,after:e}))
}
async readLateEvents(){for(let e
 of await dc(this.session))e.seq>this.lastShown&&this.model.receive({event:e});
this.model.flush()
}
get lastShown(){return this.model.events.peek().at(-1)?.seq??0}
leave(){this.model.thread.post({op:`leave`,then:`keep`})
}
markShownRead(){this.seenSeq.value=this.model.events.value.at(-1)?.seq??0;
let{present:e,me:t,phase:n}=this.facts.peek()
;e.has(t)&&n!==`reading`&&this.model.markRead()
}
async markSeen(){let{inbox:e,mention:t,isClosed:n}=this.facts.peek()
,r=this.lastShown
;return!(e?.unread&&e.assignee===this.agent&&!n||t)||r<=this.reportedSeen?!1:(await P(`POST /v1/sessions/{session}/seen`,{path:{session:this.session},body:{id:hr(),after:r}}),this.reportedSeen=r,!0)}
markFirstUnread(){this.firstUnreadSeq.value=this.unreadSeqs().at(-1)
}
unreadSeqs(){let{customer:e,read:t,consults:n}=this.facts.value
,r=Math.max(t,this.seenSeq.value)
,{value:i}=this.model.events
,a=[]
;for(let t=i.length-1
;t>=0;--t){let o=i[t]
;if(!o||o.seq<=r)break;let s=n.some(({consult:e})=>e<o.seq)&&o.audience===`staff`
;(o.type===`attachment_pending`||cs(o)!==null&&!(`attachment`in o))&&(o.by===e||s&&!this.model.isMine(o.by))&&a.push(o.seq)
}return a}
}
,ex=[200,1500]
,tx=3e4
,nx=class{constructor(e){this.mine=new n6([{view:`mine`}]),this.assigned=F(()=>this.mine.entries.value.filter(e=>!this.desk.isActive(e.session)&&(e.mentioned||!pv(e)))),this.unread=F(()=>this.assigned.value.filter(e=>hv(e,this.desk.agent))),this.liveRows=D([]),this.viewRows=D([]),this.listed=F(()=>{let e=new Set(this.liveRows.value.map(({session:e})=>e))
;return[...this.liveRows.value,...this.viewRows.value.filter(({session:t})=>!e.has(t))]}),this.readRest=async()=>{},this.revision=D(0),this.refreshes=[],this.chosenRow=0,this.desk=e
}
start(){let e=m3(()=>void this.mine.load(),tx)
,t=this.desk.chosen.subscribe(e=>{let t=this.listed.peek().findIndex(({session:t})=>t===e)
;this.chosenRow=Math.max(0,t)
})
;return()=>{e(),t();
for(let e
 of this.refreshes)clearTimeout(e);
this.mine.cancel()
}}
refresh(e=ex){if(this.desk.onlySession)return;for(let e
 of this.refreshes)clearTimeout(e);
let t=()=>{this.revision.value+=1,this.mine.load()
}
;this.refreshes=e.map(e=>setTimeout(t,e))
}
entryOf(e){return[...this.listed.value,...this.mine.entries.value].find(t=>t.session===e)}
sessionAt(e,t=!1){let n=this.listed.value.map(({session:e})=>e)
,r=n.indexOf(this.desk.chosen.value??``)
,i=r<0?this.chosenRow+Math.min(0,e):r+e
;return t?n[e-1]:n[(i+n.length)%n.length]}
}
,rx=2e3
,ix=class{constructor(){this.all=D([]),this.confirmed=new Set
}
add(e){this.confirmed.add(e.reservation);
let t=this.all.value.find(({reservation:t})=>t===e.reservation)
,n=[...this.without(e.reservation),{...e,receivedAt:t?.receivedAt??sr.now()}]
;this.all.value=n.sort((e,t)=>Date.parse(e.deadline)-Date.parse(t.deadline)),setTimeout(()=>this.end(e.reservation),Date.parse(e.deadline)-sr.now()+rx)
}
end(e){this.all.value.some(t=>t.reservation===e)&&(this.all.value=this.without(e))
}
dropUnconfirmed(){this.confirmed=new Set,setTimeout(()=>{this.all.value=this.all.value.filter(({reservation:e})=>this.confirmed.has(e))
},rx)
}
without(e){return this.all.value.filter(t=>t.reservation!==e)}
}
,ax=300
,ox=500
,sx=20
,cx=6e4
,lx=6e5
;async function ux(e){let t={session:e.session}
;try{for(let n=0
,r=0
;n<sx;n+=1){let{events:n,more:i,next:a}=await P(`GET /v1/sessions/{session}/events`,{path:t,query:{from:r,limit:ox,wait:0}})
;if(e instanceof nt&&e.showStored(n.filter(e=>`masked`in e)),!i)break;r=a
}return!1}catch(e){return _(e)}}
var dx=class{constructor(e){this.recheckedAllAt=Date.now(),this.desk=e
}
start(){let e=this.watchChosenRow()
,t=m3(()=>{this.allFinished(),ue()
},lx)
;return()=>{e(),t()
}}
watchChosenRow(){let{desk:e}=this
,t
;return S(()=>{let[n,r]=[t,e.current.value]
;if(!((t=r?e.lists.entryOf(r.session)?.session:void 0)||!r||r.session!==n||!r.facts.peek().isClosed))for(let e
 of[0,mr])setTimeout(()=>void M(r.session),e)
})}
async now(e){let t=this.desk.conversations.peek().get(e)
;t&&t.source.peek()!==`record`&&!au(t.facts.peek())&&await ux(t.model)&&he(e)
}
soon(e){setTimeout(()=>void this.now(e),mr)
}
allFinished(){if(Date.now()-this.recheckedAllAt<cx)return;this.recheckedAllAt=Date.now();
for(let e
 of this.desk.order.peek().finished)this.now(e);
let e=this.desk.current.peek()
;e?.source.peek()===`record`?this.desk.visits.load():e&&!e.isHeld&&e.facts.peek().isClosed&&this.now(e.session)
}
}
,fx=6048e5
,px=3e4
,mx=3e3
,hx=class{constructor(e){this.reading=D(null),this.released=new Set,this.idle=new Set,this.desk=e
}
start(){let{desk:e}=this
;for(let t
 of e.store.keys(`session.`)){let[,n,r,i]=t.split(`.`)
;n&&(r===`out`||i===`uploads`)&&e.open(n,`visit`)
}let t=setInterval(()=>this.releaseIdle(),mx)
,n=e.chosen.subscribe(()=>this.load())
;return()=>{clearInterval(t),n(),this.reading.peek()?.cancel()
}}
load(){let{desk:e}=this
,t=e.chosen.peek()??``
,n=e.conversations.peek().get(t)?.source.peek()
,r=t&&(n?n===`record`:e.lists.entryOf(t)?.readable!==!1)
;this.reading.peek()?.cancel(),this.reading.value=r?new ai(()=>this.read(t)):null,this.reading.peek()?.load()
}
async read(e){let{desk:t}=this
,n=await P(`GET /v1/inbox/{session}`,{path:{session:e}}).catch(t=>{if(t instanceof dr&&t.retryable)throw t;_(t)&&he(e)
})
;t.chosen.peek()!==e||t.onlySession&&!n?.inbox||(n&&n.status!==`closed`&&n.status!==`follow_up`?t.open(e,`visit`):this.showRecord(e,await dc(e)))
}
showRecord(e,t){let{model:n,source:r}=this.desk.open(e,`record`)
;if(r.peek()===`record`){n.thread.seq>0&&n instanceof nt&&n.showStored(t);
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
,gx=10
,_x=3e3
,e5=class{constructor(e,t=null){this.conversations=D(new Map),this.agentState=D(null),this.requestedState=D(null),this.board=D(null),this.error=D(``),this.chosen=F(()=>this.onlySession??W.value.open?.toLowerCase()??null),this.current=F(()=>$.value===`contacts`?null:this.conversations.value.get(this.chosen.value??``)??null),this.liveChats=F(()=>[...this.conversations.value.values()].filter(({isHeld:e})=>e)),this.offered=new ix,this.offers=this.offered.all,this.lists=new nx(this),this.bulk=new s8(()=>this.lists.listed.peek()),this.visits=new hx(this),this.newMessage=D(null),this.pulling=D(new Set),this.connectedAt=Date.now(),this.rechecks=new dx(this),this.disposers=[],this.chosenFrom=!1,this.onlySession=t,this.agent=e.agent,this.store=new ur(`localStorage`,`holdfast.desk.${e.agent}.`),this.tab=new ur(`sessionStorage`,`holdfast.desk.${e.agent}.`),this.socket=new ta(e,{store:this.store,onFrame:e=>this.receive(e),onConnect:()=>this.onConnect()});
let n=()=>this.liveChats.value.map(({session:e,facts:t})=>({session:e,facts:t.value}))
;this.order=function(e){let t
;return F(()=>{let n=e()
;return t=t&&r6.every(e=>String(n[e])===String(t?.[e]))&&t?t:n})}(()=>function(e){let t=t=>e.filter(({facts:e})=>i6(e)===t).sort((e,n)=>a6[t](e.facts,n.facts)).map(({session:e})=>e)
;return{waiting:t(`waiting`),answered:t(`answered`),filing:t(`filing`),finished:t(`finished`)}}(n()));
for(let e
 of this.tab.get(`finished`)??[])this.open(e,`own`);
this.disposers.push(S(()=>this.keepFinished(this.order.value.finished)),function(e){return S(()=>{let{value:t}=e.current
;if(!t||!ed.value||e.socket.state.value!==`connected`)return;t.model.events.value;
let n=setTimeout(async()=>{t.markShownRead(),await t.markSeen().catch(()=>!1)&&e.lists.refresh()
},ax)
;return()=>clearTimeout(n)})}(this),ae(e=>this.closeErased(e)),ed.subscribe(e=>void(e&&this.rechecks.allFinished())),S(()=>{ed.value&&w(()=>this.current.value?.unread.value&&this.current.value.markFirstUnread())
}))
}
start(){this.disposers.push(this.visits.start(),this.rechecks.start(),(e=>gb.subscribe(()=>_b(e)))(this.socket)),this.socket.start(),this.onlySession||this.disposers.push(this.lists.start()),this.disposers.push(this.chosen.subscribe(e=>void(e&&ra()))),function(e,t){setTimeout(()=>{let n=e.get(`seen`)??{}
,r=Date.now()
;for(let e
 of t())n[e]=r;
for(let t
 of e.keys(`session.`)){let i=t.split(`.`)[1]??``
;n[i]??=r,r-n[i]>fx&&e.remove(t)
}let i=new Set(e.keys(`session.`).map(e=>e.split(`.`)[1]))
;e.set(`seen`,Object.fromEntries(Object.entries(n).filter(([e])=>i.has(e)))),ar()
},px)
}(this.store,()=>this.conversations.value.keys())
}
stop(){for(let e
 of this.disposers)e();
this.socket.stop()
}
time(){return sr.now()}
get isSettled(){return Date.now()-this.connectedAt>_x}
get isServing(){let{value:e}=this.agentState
;return e?.state!==`not_ready`||e.busy>0||this.requestedState.value===`ready`}
get wantsToWrite(){return this.chosenFrom!==!1&&(this.chosenFrom===nd||document.activeElement===document.body)}
choose(e,t=!0){this.chosenFrom=t&&!gp()&&nd;
let n=this.current.peek()
;er(()=>{let n={open:e??``,...t&&{item:``},...t&&$.peek()===`contacts`&&{view:``}}
;this.onlySession||b(n,{step:t&&e!==this.chosen.peek()}),this.current.value?.markFirstUnread()
}),n&&n.session!==e&&this.closeIfParked(n),e&&t&&this.rechecks.now(e)
}
isActive(e){let t=this.conversations.value.get(e)
;return!!t?.isHeld&&au(t.facts.value)}
async pull(e,t){if(this.pulling.value.has(e))return;this.pulling.value=new Set(this.pulling.value).add(e);
let n=this.chosen.peek()
;try{await gt(`POST /v1/sessions/{session}/pull`,{path:{session:e},body:{id:hr(),...t&&{from:t}}}),this.showAssigned(e,n)
}catch(e){this.error.value=hi(e)
}finally{this.pulling.value=new Set([...this.pulling.value].filter(t=>t!==e)),this.lists.refresh()
}}
showAssigned(e,t=this.chosen.peek()){this.open(e,`own`),t===this.chosen.peek()&&this.choose(e),this.lists.refresh()
}
chooseLiveChat(e=r6.flatMap(e=>this.order.value[e])[0]){e&&!this.chosen.value&&$.value===`mine`&&!gp()&&this.choose(e,!1)
}
accept({reservation:e,session:t}){this.offered.end(e);
let{model:n}=this.open(t,`assigned`)
;this.choose(t),n.thread.post({op:`accept`,reservation:e,id:`accept-${e}`})
}
decline({reservation:e,session:t}){this.socket.send({op:`decline`,session:t,reservation:e,id:`decline-${e}`})&&this.offered.end(e)
}
async setAvailability(e,t=``){let n={id:hr(),state:e,...t?{reason:t}:{}}
;this.requestedState.value=e;
try{await gt(`POST /v1/agents/me/state`,{body:n})
}catch(e){e instanceof dr&&(this.error.value=z(e.details))
}finally{this.requestedState.value=null
}}
close(e,t=!1){let n=new Map(this.conversations.value)
;n.get(e)?.source.peek()===`record`&&n.get(e)?.model.dispose(),n.delete(e),er(()=>{this.conversations.value=n,this.chosen.value!==e||t||(this.choose(null,!1),this.chooseLiveChat())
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
let r=new _8(e,this,t)
;return this.conversations.value=new Map(this.conversations.value).set(e,r),t===`assigned`&&this.watchRejection(r),r}
watchRejection({session:e,model:t}){let n=S(()=>{let r=t.outbox.value.find(({frame:e,state:t})=>e.op===`accept`&&t===`refused`)
;(t.events.value.length!==0||r)&&queueMicrotask(()=>{n(),r&&(this.error.value=z(r.refusal??{}),t.withdraw(r),t.events.value.length===0&&this.close(e))
})
})
}
onConnect(){this.connectedAt=Date.now(),this.offered.dropUnconfirmed(),n8(this);
let e=new Set(this.conversations.value.keys())
;setTimeout(()=>this.settle(e),_x)
}
settle(e){if(this.socket.state.value===`connected`){for(let{session:t,model:n}
of this.liveChats.value)e.has(t)&&n.thread.seq===0&&n.thread.outbox.length===0&&this.close(t);
this.chooseLiveChat()
}}
receive(e){if((e.alert||e.agent&&e.agent.busy!==this.agentState.value?.busy)&&this.lists.refresh(),e.offer)this.offered.add(e.offer);
else if(e.offer_ended)this.offered.end(e.offer_ended.reservation);
else if(e.agent)this.agentState.value=e.agent;
else if(e.board){let t=this.board
,n=e.board
,r=new Set([...h.peek()?.queues??[],...t.peek()?.queues??[]].map(({queue:e})=>e))
;n.queues.some(({queue:e})=>!r.has(e))&&ra(),t.value=n
}else if(e.event&&e.session){if(this.visits.released.has(e.session)&&e.event.seq>1)return;let t=this.open(e.session,`assigned`)
;this.chooseLiveChat(e.session),t.model.receive(e)
}}
keepFinished(e){this.tab.set(`finished`,e.slice(0,gx));
for(let t
 of e.slice(gx))t!==this.chosen.peek()&&queueMicrotask(()=>this.close(t))
}
}
;function t5(){let e=E.value?.agent
,{value:t}=s3
,n=V(()=>E.value?new e5(E.value,t):null,[e,t])
;return R(()=>{if(!n)return;n.start(),!t&&y.get(`push`)&&N(async()=>{let{resumePush:e}=await import(`./preferences-push.js`)
;return{resumePush:e}},__vite__mapDeps([47,43,1,2]),import.meta.url).then(({resumePush:e})=>e());
let e=t?void 0:function(e){let t=new md(e.agent)
,n=new Map
,r=new AbortController
;for(let e
 of[`pointerdown`,`keydown`])window.addEventListener(e,sd,{signal:r.signal});
let i=n=>{let r=(Date.parse(n.deadline)-e.time())/1e3
,i=t.isRingingTab?function(e,t){sd();
let n=Z?.currentTime??0
,r=[]
;for(let i=0
;i<Math.min(Math.max(e,1),id);i+=rd)for(let[e,a]
of ad)r.push(cd(n+i+a,e,t));
return()=>{for(let e
 of r)e?.stop()
}}(r,_d[ef.peek()]):()=>{}
,a=t.isRingingTab&&!t.hasFocus?ud(_l(n,`notify.offer`),{body:n.service??n.queue,tag:n.reservation}):null
;return()=>{i(),a?.close()
}}
,a=S(()=>{let t=e.offers.value
;for(let e
 of t)n.has(e.reservation)||n.set(e.reservation,i(e));
for(let[e,r]
of n)t.some(t=>t.reservation===e)||(r(),n.delete(e))
})
,o=F(()=>e.liveChats.value.filter(t=>!ed.value||t!==e.current.value).reduce((e,t)=>e+t.unread.value,e.lists.unread.value.length))
,s=o.peek()
,c=0
,l=S(()=>{let n=o.value
;n>s&&e.isSettled&&t.isRingingTab&&Date.now()-c>hd&&(c=Date.now(),ld(_d[ef.peek()])),s=n
})
,u=function(e,t){let n=new Map
,r=r=>{for(let[e,{note:t}]
of n)r.some(t=>t.session===e)||(t?.close(),n.delete(e));
let i=e.isSettled&&t.isRingingTab&&!t.hasFocus
;for(let{session:e,name:t,count:a,open:o}
of r){let r=n.get(e)
,s=i&&a>(r?.count??0)?ud(Y(`notify.reply`,{name:T(t)}),{tag:e},o):r?.note
;n.set(e,{count:a,note:s})
}}
,i=S(()=>{let t=function(e){return[...e.liveChats.value.filter(({unread:t,session:n})=>t.value>0&&e.isActive(n)).map(({session:t,name:n,unread:r})=>({session:t,name:n,count:r.value,open:()=>e.choose(t)})),...e.lists.unread.value.map(t=>({session:t.session,name:q(t.nick,t.session),count:1,open:()=>e.choose(t.session)}))]}(e)
;w(()=>r(t))
})
;return()=>{i(),r([])
}}(e,t)
,d=F(()=>e.liveChats.value.filter(({facts:e})=>iu(e.value)).length)
,f=d.peek()
,p=S(()=>{d.value>f&&e.isSettled&&t.isRingingTab&&ld(_d[ef.peek()]),f=d.value
})
,m=S(()=>{let[t]=e.offers.value
;if(t)return pd(`rings`,_l(t,`title.offer`));let n=o.value
;pd(n?`unread`:`calm`,n?Y(`title.unread`,{count:n}):Y(`title.calm`))
})
;return()=>{for(let e
 of[a,l,u,p,m,...n.values()])e();
r.abort(),t.stop()
}}(n)
;return()=>{e?.(),n.stop()
}},[n]),n?t?K(c3,{desk:n,session:t},t):K(n5,{desk:n},e):K(ll,{})}
function n5({desk:e}){let t=a(null)
,n=a(!1)
,r=a(null)
,i=a(!1)
,{value:o}=e.current
,{value:s}=e.chosen
,c=$.value===`contacts`
,l=ma(()=>$.value===`all`&&!!W.value.item).value
,u=!s&&!l&&!c
,d=V(()=>({showCommands:()=>t.value=t.value?null:c4(e,d),showKeys:()=>n.value=!0,showPerson:e=>i.value=e??!i.value}),[e])
,f=ma(()=>fo.value&&!!e.board.value?.waiting.length).value
;pt(()=>{hb.value=t.value!==null
}),R(()=>{f&&t.peek()&&(t.value=c4(e,d))
},[f]),R(()=>{let t=t=>{let n=t.target
,r=n.matches(`input, textarea, select, [contenteditable]`)
,a=t.defaultPrevented||t.isComposing?null:hl(t)
;if(!a||a.name===`keys`&&r)return;let o=document.querySelector(`dialog[open], :popover-open`)!==null
,s=a.name===`finish`&&n.closest(`form.conclude`)
;(!o||a.name===`commands`||s)&&(a.name===`write`&&(i.value=!1),u4(a,e,d)&&t.preventDefault())
}
;return window.addEventListener(`keydown`,t),()=>window.removeEventListener(`keydown`,t)},[e]);
let p=I(null)
;return pi(()=>{i.value=!1,!s&&document.activeElement===document.body&&p.current?.focus(),p.current=document.querySelector(`.line[data-session="${CSS.escape(s??``)}"]`),p.current?.scrollIntoView({block:`nearest`})
},[s]),R(()=>{_a.peek()&&s&&(e.visits.load(),e.lists.refresh(),e.rechecks.now(s))
},[_a.value]),K(H,{page:c?`contacts`:`inbox`,socket:e.socket,status:K(ub,{desk:e}),isServing:e.isServing,onKeys:d.showKeys,class:c||u?`desk`:`desk full-width`,children:[K(`main`,{class:u?`shows-list`:``,children:[K(ab,{desk:e,onCommands:d.showCommands}),l?K(cp,{}):c?K(dp,{opened:r}):o?K(`div`,{class:`panel`,"data-phase":o.facts.value.phase,"data-session":o.session,children:[K(p2,{desk:e,conversation:o,onPerson:()=>d.showPerson()}),K(a3,{desk:e,conversation:o,isOpen:i.value,onClose:()=>i.value=!1})]},o.session):s?K(fb,{desk:e,session:s}):K(db,{desk:e}),K(f4,{desk:e})]}),t.value&&K(_f,{all:t.value,customer:o?.name??``,onContact:e=>{e.contact_id===o?.facts.value.link?.contact_id?d.showPerson(!0):r.value=e
},onClose:()=>t.value=null}),r.value&&K(rl,{summary:r.value,conversation:o&&e.isActive(o.session)?{session:o.session,name:o.name}:void 0,actions:K(io,{recipient:{name:r.value.names[0]??``,identifiers:r.value.identifiers},onOpen:t=>{r.value=null,e.newMessage.value=t
}}),onOpen:({session:t})=>{r.value=null,e.choose(t)
},onClose:()=>r.value=null}),e.newMessage.value&&K(mf,{desk:e,recipient:e.newMessage.value}),n.value&&K(gf,{onClose:()=>n.value=!1})]})}
var r5=520
;function i5({height:e,scale:t}){let n=gp()&&e*t<r5
;document.body.classList.toggle(`short`,n),document.body.style.setProperty(`--visible-height`,n?`${e*t}px`:null),n&&t===1&&scrollTo(0,0)
}
function a5(){let e=window.visualViewport
;if(e){i5(e);
for(let t
 of[`resize`,`scroll`])e.addEventListener(t,()=>i5(e))
}navigator.serviceWorker?.addEventListener(`message`,({data:e})=>b({..._p(`mine`),open:e.open},{step:!0}))
}
export{pg as A,sm as B,i1 as C,dg as D,hg as E,ih as F,ru as G,_p as H,_m as I,fl as J,r as K,gm as L,tg as M,_h as N,fg as O,fh as P,mm as R,r1 as S,e_ as T,$ as U,gp as V,Q as W,ml as X,X as Y,Y as Z,t0 as _,l3 as a,p1 as b,hy as c,ty as d,iy as f,c0 as g,u0 as h,a8 as i,ig as j,gg as k,ny as l,o0 as m,t5 as n,m3 as o,mv as p,cl as q,r8 as r,g4 as s,a5 as t,ry as u,n0 as v,e1 as w,o1 as x,r0 as y,um as z};