const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./collaboration-InviteDialog.js`,`./shared.js`,`./shared.css`,`./assist-assist.js`,`./channels.js`,`./talk.js`,`./macros.js`,`./talk.css`,`./channels.css`,`./assist.css`,`./actions-actions.js`,`./runs.js`,`./RunDetails.js`,`./Values.js`,`./Values.css`,`./ArgumentFields.js`,`./email-email.js`,`./Recipients.js`,`./Recipients.css`,`./commands-KeyList.js`,`./palette.css`,`./commands-Palette.js`,`./contacts.js`,`./labels.js`,`./contacts.css`,`./parking-ParkDialog.js`,`./list-AwayDialog.js`,`./inbox-BulkActions.js`,`./inbox.css`,`./followUps-Reply.js`,`./Reply.css`,`./corrections-AfterClose.js`,`./corrections.css`,`./corrections-MergeDialog.js`,`./routing-Routing.js`,`./Routing.js`,`./Routing.css`,`./search-search.js`,`./search.css`,`./inbox-Directory.js`,`./preferences-SavedViews.js`,`./i18n3.js`,`./preferences-Notifications.js`,`./push.js`,`./Notifications.css`,`./review-Review.js`,`./Review.css`,`./preferences-push.js`]))=>i.map(i=>d[i])
;import{$n as W,A as ta,An as po,B as ul,Bn as i,Br as a,Bt as o,C as s,Cn as c,Cr as l,Ct as u,D as d,Dn as f,Dr as p,E as m,En as h,Et as g,F as _,Fn as v,Fr as e,Ft as L,G as x,Gr as S,H as C,Hr as w,I as ee,In as te,Ir as T,J as ne,Jt as re,K as ie,Kn as E,Kr as D,L as ae,Lr as oe,Lt as se,M as ce,Mn as O,Mr as le,Mt as k,N as ue,Nn as A,Nr as de,O as fe,On as pe,Or as me,Ot as he,P as ge,Pn as j,Pr as M,Pt as _e,Q as et,Qt as tt,R as nt,Rn as rt,S as it,Sn as at,Sr as ot,St as st,T as ct,Tn as lt,Tt as ut,Ur as gi,V as ft,Vn as N,Vr as pt,Vt as mt,Wr as P,X as ht,Xr as F,Xt as gt,Y as cn,Yn as en,Yt as tn,Z,Zn as ni,Zr as pi,Zt as ln,_ as ai,_n,_t,an,ar,at as ti,b,br as ri,bt as ci,cr,dn,dr,dt,ei as R,et as er,f as ea,fn,fr,g as ra,gn,gr,h as _i,hn,hr,in as ia,ir,it as mi,j as li,jn as mr,jt as lr,kn as oi,kr as _r,m as ei,mn,nn,nr,nt as ii,on,or,ot as z,p as si,pn,pr,q as ui,qn as di,qr as B,qt as fi,rn,rr,rt as hi,sn,sr,ti as V,tr,tt as t,u as na,un,ur,v as aa,vn as oa,vt as H,w as sa,wn as ca,wr as la,wt as ua,x as da,xn as U,xt as fa,y,yn as G,yt as pa,zn as ma,zr as ha}from"./shared.js";import{B as ga,C as _a,D as eo,F as to,H as no,J,K as ro,M as io,O as ao,P as oo,Q as so,S as co,T as lo,V as uo,a as fo,et as n,i as mo,it as ho,n as go,nt as _o,o as es,ot as ts,q as ns,rt as rs,st as is,t as as,w as os,x as ss,y as cs}from"./channels.js";import{A as ls,B as us,D as ds,E as fs,F as ps,H as ms,L as hs,M as gs,N as _s,O as ec,T as tc,U as nc,W as rc,a as ic,c as ac,d as q,f as oc,h as sc,i as cc,j as lc,n as uc,p as dc,r as fc,s as pc,t as mc,u as hc,w as gc}from"./talk.js";import{i as _c,n as el,r as tl,t as nl}from"./macros.js";import{d as rl,f as il,i as al,n as ol,r as sl}from"./contacts.js";import{i as cl}from"./labels.js";var K=e({"title.calm":`Holdfast Inbox`,"title.offer":`{name} is waiting`,"title.unread":`({count}) Holdfast Inbox`,"notify.reply":`New message: {name}`,"notify.offer":`{name} is waiting for you`,"own.ready":`Available`,"own.notReady":`Unavailable`,"own.unsure":`{state} (not confirmed)`,"own.go":`Set to Available`,"own.rest":`Set to Unavailable`,"own.toggle":`Toggle availability`,"own.menu":`Set status`,"away.go":`Away until…`,"away.title":`Absence`,"away.hint":`Your conversations stay yours. Until you return, your colleagues see at once those that need a reply.`,"away.day":`First day back`,"away.save":`Save`,"away.end":`I am back`,"own.notifications":`Notifications…`,"own.signOut":`Sign out`,"reason.break":`Break`,"reason.lunch":`Lunch`,"reason.after":`After-call work`,"reason.training":`Training`,"sound.off":`Sound: off`,"sound.low":`Sound: low`,"sound.full":`Sound: on`,"offer.title":`Offers`,"offer.left":`seconds left`,"offer.waits":`Wait time {time}.`,"offer.before":`Previously offered to {names}.`,"offer.afterwards":`The chat has ended and needs follow-up.`,"offer.accept":`Accept`,"offer.decline":`Decline`,"offer.acceptWhom":`Accept {name}`,"offer.declineWhom":`Decline {name}`,"list.title":`Conversations`,"list.waiting":`Live: needs reply`,"list.answered":`Live: replied`,"list.filing":`Wrap-up`,"list.finished":`Completed`,"line.writes":`Typing…`,"line.taking":`Connecting…`,"line.draft":`Draft:`,"line.unread":{one:`unread message`,other:`unread messages`},"sheet.title":`Conversation with {name}`,"sheet.back":{one:`Back to list, {count} waiting`,other:`Back to list, {count} waiting`},"sheet.closes":`This chat is inactive and will close in {time} unless a message is sent.`,"sheet.leftMessage":`Left a message`,"sheet.awayEmail":`{name} is away and will get your reply by email, at {email}.`,"sheet.away":`{name} is away and will see your messages on return.`,"lost.since":`Offline since {time}.`,"lost.writeOn":`You can keep typing. Messages are sent when the connection is restored.`,"pending.anyway":`Send anyway`,"pending.again":`Retry`,"pending.back":`Cancel sending`,"write.to":`Message type`,"write.toCustomer":`Reply to {name}`,"write.toColleagues":`Internal note`,"write.unseen":`Not visible to {name}`,"write.whisper":`Add note`,"write.yours":`You can now reply to {name}. This is still an internal note.`,"write.lostFile":`The browser no longer has {file}. Attach it again.`,"write.whisperHint":`Write an internal note`,"write.how":`{key}: internal note`,"write.back":`{key}: reply to customer`,"responses.open":`Responses`,"responses.title":`Responses`,"responses.seen":`Preview for {name}`,"responses.noFile":`Remove attachment`,"responses.take":`insert`,"responses.none":`No matching responses. Press Enter to send the text as typed.`,"choices.open":`Add quick replies`,"choices.lines":`Quick replies, one per line`,"choices.drop":`Remove quick replies`,"transfer.go":`Transfer`,"transfer.long":`Transfer to a team or agent`,"transfer.to":`Team or agent`,"transfer.queue":`Team`,"transfer.agentAway":`{name} cannot accept now. The customer will wait, or get another agent.`,"transfer.queueAway":`Nobody in this team can accept now. The customer will wait.`,"transfer.note":`Transfer note`,"transfer.unknown":`No team or agent is named {name}. Choose one of: {names}.`,"more.title":`More`,"more.close":`End chat and start wrap-up`,"more.leave":`Return to queue`,"more.leaveCoaching":`Leave conversation`,"done.taking":`Connecting to {name}…`,"done.file":`The chat has ended. Choose an outcome and complete it.`,"done.done":`Completed.`,"done.unsent":`Your reply was not sent`,"done.as":`Completed: {result}.`,"done.next":`Next: {name}`,"done.close":`Dismiss`,"person.title":`Customer`,"person.long":`Show customer details and history`,"person.close":`Close`,"person.proved":`Verified: {identity}`,"person.said":`Unverified`,"language.title":`Language`,"sheet.reference":`Reference number`,"past.title":`Previous conversation: {service}, {day}`,"past.back":`Back to current conversation`,"past.loads":`Loading conversation…`,"notes.later":`Cancel`,"people.title":`Participants`,"people.you":`You`,"people.away":`Away`,"people.writes":`Typing`,"people.watches":`Monitoring`,"people.coaches":`Coaching`,"people.bot":`Bot`,"people.youAnswer":`Agent`,"people.answers":`Agent`,"finish.long":`Complete with an outcome`,"finish.result":`Outcome`,"finish.note":`Closing note`,"finish.go":`Complete`,"finish.unknown":`No outcome is named {name}. Choose one of: {names}.`,"embedded.notYours":`This conversation appears here when it is offered or assigned to you.`,"empty.title":`No open conversations`,"empty.nobody":`No customers waiting`,"empty.queued":{one:`{count} live chat in the queue`,other:`{count} live chats in the queue`},"empty.offer":`Select Accept or press {key}.`,"empty.some":`No conversation selected`,"empty.ready":`You are available. A sound plays when a live chat is offered to you.`,"empty.notReady":`You are unavailable, so no live chats are offered to you.`,"status.room":`of {capacity} live chats`,"status.line":{one:`{count} in queue, waiting {time}`,other:`{count} in queue, longest wait {time}`},"status.nobody":`0 in queue`,"status.unsent":{one:`{count} unsent message`,other:`{count} unsent messages`},"status.try":`Reconnect now`,"status.mute":`Click anywhere to enable sound`,"trouble.close":`Close`,"commands.title":`Commands`,"commands.here":`Conversation with {name}`,"commands.self":`You`,"commands.others":`Conversations`,"commands.none":`No matches`,"commands.choose":`select`,"commands.do":`run`,"keys.title":`Keyboard shortcuts`,"keys.accept":`Accept offer`,"keys.decline":`Decline offer`,"keys.next":`Next conversation`,"keys.previous":`Previous conversation`,"keys.nth":`Go to conversation 1 to 9`,"keys.part":`Move between panels`,"keys.write":`Focus the message box`,"keys.change":`{command}, {key}: change shortcut`,"keys.press":`Press keys`,"keys.how":`To change a shortcut, select it and press the new keys. Escape restores the default.`,"keys.taken":`{key} is already in use.`,"keys.bare":`{key} is needed for typing. Combine it with Ctrl or Alt.`,"keys.close":`Close`,"reason.noAnswer":`No answer`,"own.noAnswer":`You are now unavailable because of missed offers.`,"status.load":`of {capacity} capacity in use`,"status.external":`External work: {names}`,"person.verified":`Verified`,"person.previous":`Last agent`,"commands.findContacts":`Search commands, conversations and contacts`,"commands.contacts":`Contacts`,"why.title":`Why me:`,"why.preferred":`You are this customer's preferred agent.`,"why.only":`You are the only eligible agent.`,"why.first":`Best match of {count} eligible agents, idle for {idle}.`,"why.skills":`Skills: {skills}.`,"why.expanded":`Routing was expanded to tier {tier}.`,"offer.consult":`{name} asks for a consult`,"offer.conference":`{name} invites you to a conference`,"offer.transferred":`Transferred by {name}`,"offer.colleague":`A colleague`,"pull.takeWhom":`Take {name}`,"invite.go":`Invite`,"invite.long":`Invite a colleague`,"invite.find":`Search by name, skill or team`,"invite.whom":`Colleague or team`,"invite.load":`load {load} of {capacity}`,"invite.available":`{count} available`,"invite.signedOut":`Signed out`,"invite.mode":`Type`,"invite.consult":`Consult`,"invite.consultHint":`Hidden from {name}. The colleague writes only internal notes.`,"invite.conference":`Conference`,"invite.conferenceHint":`The colleague joins visibly and can write to {name}.`,"invite.note":`Note for the colleague`,"invite.notSignedIn":`This colleague is not signed in.`,"invite.atCapacity":`This colleague does not have enough free capacity.`,"people.consult":`Consulting`,"people.conference":`In conference`,"people.invited.consult":`Asked to consult`,"people.invited.conference":`Invited to conference`,"colleague.conference":`Add to conference`,"colleague.conferenceWhom":`Add {name} to the conference`,"colleague.transfer":`Transfer`,"colleague.transferWhom":`Transfer to {name}`,"colleague.remove":`Remove`,"colleague.removeWhom":`Remove {name}`,"colleague.cancelWhom":`Cancel the invitation to {name}`,"colleague.leave.consult":`Leave consult`,"colleague.leave.conference":`Leave conference`,"transfer.step":`Flow step`,"transfer.toOrStep":`Team, agent or flow step`,"transfer.return":`Offer the conversation to me afterwards`,"park.go":`Snooze`,"park.long":`Snooze this conversation`,"park.hint":`Until the customer writes, or until:`,"park.until":`Snooze until {due}`,"park.options":`More options`,"park.due":`Until`,"park.workbin":`Keep for`,"park.onDue":`If the customer has not written by then`,"park.route":`Open it again`,"park.close":`Complete it`,"park.note":`Note for the next agent`,"park.send":`Send and snooze`,"done.parked":`Snoozed until {due}.`,"followUp.unanswered":`Not answered`,"followUp.action":`Check action`,"followUp.delayed":`The reply has not been sent yet. Holdfast keeps trying, and then takes it off this list.`,"followUp.undelivered":`Not delivered`,"followUp.text":`Your reply`,"followUp.send":`Send reply`,"followUp.dismiss":`Dismiss`,"followUp.close":`Close`,"followUp.gone":`A colleague has already replied to this conversation or dismissed it.`,"followUp.channel":`Your reply starts a new conversation on the customer's channel.`,"followUp.email":`The customer gets your reply by email and in the chat window.`,"followUp.template":`The reply window has closed. You can only send an approved template.`,"followUp.no_email_address":`There is no email address to write to. The customer sees your reply only if they return to the chat.`,"followUp.no_public_url":`This service sends no email without a public URL. The customer sees your reply only if they return to the chat.`,"followUp.no_mail_server":`Email is not set up. The customer sees your reply only if they return to the chat.`,"followUp.email_bounced":`The email address was rejected. The customer sees your reply only if they return to the chat.`,"followUp.email_failed":`The last email could not be sent. If your reply fails too, the conversation is listed again.`,"followUp.session_open":`A later conversation with this customer is open. Reply there.`,"followUp.unconfigured":`The customer cannot be reached: the channel no longer exists, or the unit has no service.`,"followUp.opted_out":`The customer cannot be reached: they have opted out of messages on this channel.`,"followUp.blocked":`The customer cannot be reached while they are blocked.`,"followUp.reply_window_closed":`The customer cannot be reached: the reply window has closed, and the channel has no template.`,"workbin.resume":`Resume`,"workbin.resumeWhom":`Resume {name}`,"thread.title":`Earlier in this thread`,"tags.title":`Conversation tags`,"tags.add":`Add tag`,"line.overdue":`Overdue`,"sheet.overdue":`The reply to {name} is overdue.`,"list.compose":`Start a conversation`,"list.rejected":`Not saved: {name}`,"done.why":`Why?`,"done.whyLong":`Routing details`,"done.coach":`Monitor or coach`,"finish.spam":`Mark as spam`,"finish.uploading":`The conversation is completed as soon as your message and its files have been sent.`,"finish.fileFailed":`Still open: a message or file was not sent. Send it again or remove it first.`,"finish.noReply":`No reply needed`,"finish.send":`Send and complete`,"assign.go":`Assign`,"assign.title":`Assign this conversation`,"assign.me":`Assign to me`,"assign.find":`Find a colleague or team`,"mention.title":`Colleagues`,"mention.hint":`Write an internal note. Type @ to notify a colleague.`,"mention.notifies":`Notifies {names}`,"sheet.replying":{one:`{names} is replying…`,other:`{names} are replying…`},"sheet.replyDue":`Reply by {due}`},{de:()=>M(()=>import(`./desk-de.js`),[],import.meta.url)})
,ll={commands:`Ctrl K`,keys:`?`,accept:`Alt A`,decline:`Alt N`,ready:`Alt R`,next:`Alt ↓`,previous:`Alt ↑`,nth:`Alt 1…9`,whisper:`Alt W`,transfer:`Alt T`,person:`Alt P`,finish:`Ctrl E`,part:`F6`,write:`Esc`,invite:`Alt I`,tag:`Alt G`,park:`Alt L`,sendAndPark:`Ctrl Enter`,sendAndComplete:`Ctrl Shift Enter`}
,r=[`keys`,`nth`,`part`,`write`,`sendAndPark`,`sendAndComplete`]
,dl=new ur(`localStorage`,`holdfast.desk.`)
,fl=D(dl.get(`keys`)??{})
,Y=e=>fl.value[e]??ll[e]
;function pl(e,t){let n=Object.keys(ll)
;if(t&&n.some(n=>n!==e&&Y(n)===t))return!1;let{[e]:r,...i}=fl.value
;return fl.value=t&&t!==ll[e]?{...i,[e]:t}:i,dl.set(`keys`,fl.value),!0}
var ml={ArrowDown:`↓`,ArrowUp:`↑`,Escape:`Esc`," ":`Space`}
;function hl({key:e,code:t,altKey:n,ctrlKey:r,metaKey:i,shiftKey:a}){if(n&&r)return null;let o=/^[a-z0-9]$/i.test(e)?e:t.match(/^(?:Key|Digit)(.)$/)?.[1]??e
,s=ml[e]??(n?o:e)
,c=[(r||i)&&`Ctrl`,n&&`Alt`,a&&s.length>1&&`Shift`].filter(Boolean)
;return[...c,s.length===1&&c.length?s.toLocaleUpperCase(`en`):s].join(` `)}
function gl(e){let t=hl(e)
;if(!t)return null;let n=t.match(/^Alt ([1-9])$/)?.[1]
;if(n)return{name:`nth`,nth:Number(n)};let r=Object.keys(ll).find(e=>Y(e)===t)
;return r?{name:r}:null}
function _l({tier:e,eligible:t,idle_s:n,levels:r}){if(e===0)return K(`why.preferred`);let i=te(r)
;return[t>1?K(`why.first`,{count:t,idle:er(n)}):K(`why.only`),i&&K(`why.skills`,{skills:i}),e>1&&K(`why.expanded`,{tier:e})].filter(Boolean).join(` `)}
function eu({mode:e,from:t,nick:n,session:r},i){if(e)return K(`offer.${e}`,{name:t?T(U(t)):K(`offer.colleague`)});let a=q(n,r)
;return K(i,{name:i===`title.offer`?a:T(a)})}
function tu({offer:e,rings:t,onAccept:n,onDecline:r}){let{nick:i,service:a,queue:o,since:s,afterwards:c,agents:l=[],deadline:u,heard:d,mode:f,reasons:p,channel:m}=e
,h=e.note||e.summary||e.first
,g=Date.parse(u)
,_=Math.max(0,Math.ceil((g-Z.value)/1e3))
,W=q(i,e.session)
,L=[a&&v(a),O(o)].filter((e,t,n)=>e&&n.indexOf(e)===t)
,x=l.map(U).join(`, `)
,S=G(`span`,{class:`left`,children:[_,G(`span`,{class:`unseen`,children:[` `,K(`offer.left`)]})]})
,C=G(`div`,{class:`tide`,style:{"--t":(g-Z.value)/Math.max(1,g-d)}})
;return t?G(`li`,{class:`offer rings ${f||p||e.from?`explained`:``}`,"data-reservation":e.reservation,children:[G(`div`,{class:`row`,children:[G(`div`,{class:`grow`,children:[G(`b`,{dir:`auto`,children:W}),G(`p`,{class:`row small-text soft`,children:[m?G(ts,{channel:m}):G(_n,{size:`small`}),G(`span`,{class:`cut`,children:L.join(`, `)})]})]}),S]}),f&&G(`b`,{children:eu(e,`title.offer`)}),!f&&e.from&&G(`b`,{children:K(`offer.transferred`,{name:T(U(e.from))})}),h&&G(`p`,{class:`first`,dir:`auto`,title:h,children:h}),c&&G(`p`,{class:`small-text`,children:K(`offer.afterwards`)}),!c&&!f&&(s||x)&&G(`p`,{class:`small-text soft`,children:[s&&K(`offer.waits`,{time:er(et(s))}),` `,x&&K(`offer.before`,{names:T(x)})]}),p&&!f&&G(`p`,{class:`small-text soft why-me`,children:[G(`b`,{children:K(`why.title`)}),` `,_l(p)]}),G(`div`,{class:`row`,children:[G(H,{primary:!0,class:`grow`,onClick:n,children:[K(`offer.accept`),` `,G(`kbd`,{children:Y(`accept`)})]}),G(H,{onClick:r,children:K(`offer.decline`)})]}),C]}):G(`li`,{class:`offer brief`,"data-reservation":e.reservation,children:[G(`b`,{class:`cut grow`,dir:`auto`,title:[L.join(`, `),h].filter(Boolean).join(`
`),children:f?`${K(`invite.${f}`)}: ${W}`:W}),G(ts,{channel:m,bare:!0}),S,G(H,{small:!0,"aria-label":K(`offer.acceptWhom`,{name:W}),onClick:n,children:K(`offer.accept`)}),G(H,{bare:!0,small:!0,iconLabel:K(`offer.declineWhom`,{name:W}),icon:k,onClick:r}),C]})}
var nu={link:null,consults:[],invitedAs:null,parked:null,inbox:null,completing:null,mergedInto:``,mention:0,wasMentioned:!1,tags:[],overdue:null,phase:`taking`,isClosed:!1,service:``,channel:``,queue:``,unit:``,thread:``,isOwnStart:!1,assigned:``,customer:0,nick:``,contact:{},data:{},email:null,identity:``,me:0,audience:`all`,here:new Map,since:null,last:null,read:0,disposition:``,closesAt:null,doneAt:``}
,X=({phase:e,audience:t,invitedAs:n})=>e===`open`&&t===`all`&&!n
,ru=({inbox:e,isClosed:t})=>e?.why===`with_bot`&&!t
,iu=e=>e.overdue!==null&&X(e)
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
function du(e,t,n){let r=new Map(e.here).set(t.party,t)
;return t.role===`customer`?{...e,here:r,customer:t.party,nick:t.nick??``}:t.agent===n?{...e,here:r,phase:`open`,me:t.party,audience:t.audience??`all`}:{...e,here:r}}
function fu(e,{party:t,reason:n,at:r},i){let a=new Map(e.here)
;a.delete(t);
let o={...e,here:a}
;return e.audience!==`all`&&(e.invitedAs===`conference`||e.assigned===i)?o:t===e.me&&n!==`closed`&&e.phase===`open`?ou(o,r):o}
function pu(e,t){let n=mu(e,t)
;if(e.invitedAs!==`consult`||t.audience!==`staff`)return n;let{seq:r,by:i=0,text:a,at:o}=t
;return{...n,last:{seq:r,text:a,at:o,by:i},since:i===e.me?null:e.since??o}}
function mu(e,{seq:t,by:n=0,text:r,at:i,audience:a,external:o,new_text:s}){if(a!==void 0&&a!==`all`)return e;let c=e.here.get(n)
,l={...e,closesAt:null,last:{seq:t,text:r,at:i,by:n,...s&&{new_text:s}}}
;return n===e.customer&&n?l:o||c?.role===`agent`||c?.role===`supervisor`?{...l,overdue:null}:e}
function hu(e,t){let{by:n=0}=t
;if(t.kind===`read`)return n===e.me&&n?{...e,read:Math.max(e.read,t.read)}:e;if(t.kind===`file`&&t.attachment)return e.last?.text?e:su(e,t.attachment,t.name);if(t.kind===`file`)return pu(e,{...t,type:`message`,text:t.name});if(t.kind!==`nick`)return gs(t)?{...e,closesAt:null}:e;let{nick:r}=t
,i=gu(e.here,n,{nick:r})
;return{...e,here:i,nick:n===e.customer?r:e.nick}}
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
,I=null
;function sd(){if(!(I??=typeof AudioContext>`u`?null:new AudioContext)||I.state===`running`)return;let{state:e}=I
;I.resume().then(()=>{od.value=!1
}),od.value=e===`suspended`&&!navigator.userActivation?.hasBeenActive
}
function cd(e,t,n){if(!I)return null;let r=I.createOscillator()
,i=I.createGain()
;return r.frequency.value=t,i.gain.setValueAtTime(0,e),i.gain.linearRampToValueAtTime(n,e+.02),i.gain.exponentialRampToValueAtTime(.001,e+.5),r.connect(i).connect(I.destination),r.start(e),r.stop(e+.5),r}
function ld(e){sd(),cd(I?.currentTime??0,587,e/2)
}
function ud(e,t,n){if(typeof Notification>`u`||Notification.permission!==`granted`)return null;try{let r=new Notification(e,t)
;return r.onclick=()=>{window.focus(),n?.()
},r}catch{return null}}
var dd=(e,t,n=``)=>`data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${oa}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${n}</svg>`)}`
,fd={calm:dd(`#0b5f74`,`#fff`),unread:dd(`#0b5f74`,`#fff`,`<circle cx="19" cy="5" r="5" fill="#f3b766"/>`),rings:dd(`#d23a2b`,`#fff`)}
;function pd(e,t){document.title!==t&&(document.title=t);
let n=document.querySelector(`link[rel="icon"]`)
;n&&n.href!==fd[e]&&(n.href=fd[e])
}
var md=class{constructor(e){this.isFirst=!navigator.locks,this.id=hr(),this.looked=new Set,this.ended=new AbortController;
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
,gd=new ur(`localStorage`,`holdfast.desk.`)
,_d={off:0,low:.06,full:.25}
,ef=D(gd.get(`loudness`)??`full`)
;function tf(){typeof Notification<`u`&&Notification.permission==="default"&&Notification.requestPermission()
}
var Q=e({views:`Views`,"view.mine":`Mine`,"view.follow_up":`Follow-up`,"view.all":`All`,"empty.mine":`Nothing is assigned to you. New work is under My teams.`,"empty.follow_up":`No conversations need a follow-up.`,partial:`This list may be incomplete at the moment.`,"status.waiting":`Waiting`,"status.active":`Active`,"status.wrap_up":`Wrap-up`,"status.unassigned":`Unassigned`,"status.parked":`Snoozed`,"status.follow_up":`Needs follow-up`,"status.closed":`Completed`,select:`Select {name}`,"select.all":`Select all`,"select.group":`Select`,"select.waiting":`Select all who wait`,"select.group.label":`Select the group {group}`,selected:`{count} selected`,actions:`Actions for the selection`,take:`Take`,assign:`Assign`,tag:`Tag`,close:`Complete`,reply:`Reply`,"reply.title":{one:`Reply to {count} conversation`,other:`Reply to {count} conversations`},"reply.send":{one:`Send {count} reply`,other:`Send {count} replies`},"reply.what":`What to send`,"reply.typed":`Write a reply`,"reply.find":`Find a response or macro`,"reply.audience":{one:`{language}: {count} customer`,other:`{language}: {count} customers`},"reply.services":`This goes to customers of several services: {services}.`,"reply.unknown":`Unknown language`,"reply.empty":`Leave empty to skip these customers`,"reply.untranslated":`No translation`,"reply.default":`Default text`,"reply.guesses":`Check these languages`,"failed.same":`Skipped: already has this reply`,"snooze.title":{one:`Snooze {count} conversation`,other:`Snooze {count} conversations`},"run.others":{one:`{count} live or ended conversation is left out.`,other:`{count} live or ended conversations are left out.`},"run.excess":`This takes the first {max}. The rest ({count}) stay selected.`,"assign.title":{one:`Assign {count} conversation`,other:`Assign {count} conversations`},"assign.hint":`Snoozed conversations move to this agent and stay snoozed.`,"assign.how":`Handover`,"assign.offer":`Offer now, then to colleagues`,"assign.keep":{one:`Keep for them for {count} hour`,other:`Keep for them for {count} hours`},"assign.kept":`They return to the queue after that time, or when the customer writes. Reply deadlines stop. Live chats cannot wait, and are offered now.`,"tag.title":{one:`Tag {count} conversation`,other:`Tag {count} conversations`},"tag.name":`Tag`,"close.title":{one:`Complete {count} conversation`,other:`Complete {count} conversations`},"close.hint":`Open chats end for the customer too, and unanswered ones move to Needs follow-up. Selected follow-ups are dismissed. You can undo it for email and messages, but not for live chats.`,"close.none":`None`,results:`Results`,"results.running":`Working on {number} of {total}…`,"results.done":`{done} of {total} succeeded`,"results.hide":`Hide results`,"results.stop":`Stop`,"done.replied":`Replied`,"done.snoozed":`Snoozed until {due}`,"failed.response":`This response no longer exists.`,"done.taken":`Taken`,"done.transferred":`Transferred to {name}`,"done.offered":`Queued for {name}, or else the next available agent`,"done.moved":`Kept for {name}`,"done.tagged":`Tagged {name}`,"done.closed":`Completed`,"done.dismissed":`Follow-up dismissed`,"done.left":`Still open, because a colleague is in it`,"failed.notYours":`Take this conversation first.`,"failed.taken":`{name} has taken this conversation in the meantime.`,"failed.unread":`Skipped: the customer has written again`,"failed.woken":`This conversation is no longer snoozed.`,"failed.live":`Skipped: answer this live chat on its own`,"failed.ended":`This conversation has already ended.`,"failed.target":`This team or agent cannot serve the conversation.`,unreadable:`Take this conversation to read it.`,withBot:`With the bot`,"withBot.hint":`Your reply takes over.`,takeOver:`Take over`,reopen:`Reopen`,loading:`Loading…`,pages:`List pages`,page:`Page {number}`,"page.empty":`This page has no entries.`,previous:`Previous`,next:`Next`,"contacts.search":`Search`,"contacts.example":`Name, email, phone or customer number`,"contacts.count":{one:`{count} contact`,other:`{count} contacts`},"contacts.paged":`This list is unsorted, because there are too many contacts. Search to find a person.`,"contacts.first":`The first {count} matches. Type more to narrow them.`,"contacts.none":`No contacts match.`,"contacts.empty":`No contacts yet. Customers appear here when they identify themselves, or when an admin imports them.`,"contacts.type":`Type the start of a name, or an email address, phone number or customer number.`,"view.team":`My teams`,"view.open":`Open`,"view.snoozed":`Snoozed`,"view.go":`Go to {name}`,"empty.team":`Nobody is waiting for your teams.`,"empty.open":`No conversations are open.`,"empty.snoozed":`No conversations are snoozed.`,"empty.filtered":`Nothing in this list matches.`,omitted:`Live chats not shown: {count}.`,"group.queued":`In the queue`,"group.live":`Live chats`,"group.mentions":`Mentions`,"group.waiting":`Needs reply`,"group.bot":`With the bot`,"group.answered":`Replied`,"group.snoozed":`Snoozed`,"group.follow_up":`Needs follow-up`,"status.open":`Open`,"status.late":`Waiting over {time}`,"status.overdue":`Overdue`,mentioned:`Mentioned`,unread:`Unread`,more:`Show more`,search:`Search this list`,"search.all":`Search all conversations`,filter:`Filter`,"filter.state":`Status`,"filter.queue":`Team`,"filter.service":`Service`,"filter.channel":`Channel`,"filter.agent":`Agent`,"filter.unit":`Unit`,"filter.tag":`Tag`,checked:`Only the first {count} conversations were checked. Show more checks the next ones.`,"filter.web":`Web chat`,"filter.any":`Any`,"filter.remove":`Remove filter: {label}`,"select.none":`Clear selection`,spam:`Spam`,"done.assigned":`Assigned to {name}`,undo:`Undo`,"done.undone":`Open again`,"done.merged":`Merged into another conversation`,"merge.open":`Open that conversation`,"reopen.silently":`Reopen without a message`,"note.add":`Add a note`,"note.text":`Internal note`,merge:`Merge`,"merge.title":`Merge into another email`,"merge.hint":`This conversation closes. Its messages and later replies appear in the one that you choose. A merge cannot be undone.`,"merge.none":`This customer has no other open email on this channel.`,"merge.confirm":`{source} and {target} are the same person. Replies go only to {target}.`,"merge.unverified":`{address} (not verified)`,"done.spam":`Marked as spam`,conversation:`Conversation`,gone:`This conversation does not exist, or you do not have access to it.`,erased:`This conversation was erased. Its messages and files no longer exist.`},{de:()=>M(()=>import(`./inbox-de.js`),[],import.meta.url)})
;function nf(e,{consult:t,mode:n,agent:r}){let i=e.facts.value.consults.some(e=>!e.agent&&`agent`in e.target&&e.target.agent===r)
,a=(e,t)=>({name:e,label:K(`colleague.${e}Whom`,{name:U(r)}),run:t})
;return[...n===`consult`&&!i?[a(`conference`,()=>e.request({op:`consult`,agent:r,mode:`conference`}))]:[],a(`transfer`,()=>e.request({op:`transfer`,agent:r})),a(`remove`,()=>e.request({op:`end_consult`,consult:t}))]}
function rf({one:e,consult:t}){let n=[`consult`,`transfer`,`end_consult`].some(t=>e.isPending(t))
;return G(`div`,{class:`colleague-actions`,role:`group`,"aria-label":U(t.agent),children:nf(e,t).map(({name:e,label:t,run:r})=>G(H,{small:!0,title:t,disabled:n,onClick:r,children:K(`colleague.${e}`)},e))})}
function af({one:e,consult:{consult:t,mode:n,target:r}}){let i=hc(r)
;return G(`li`,{children:[G(_t,{icon:lr}),G(`span`,{class:`grow cut`,children:i}),G(`span`,{class:`small-text soft`,children:K(`people.invited.${n}`)}),X(e.facts.value)&&G(H,{bare:!0,small:!0,"aria-label":K(`colleague.cancelWhom`,{name:i}),onClick:()=>e.request({op:`end_consult`,consult:t}),children:K(`notes.later`)})]})}
var of=t(async()=>(await M(async()=>{let{InviteDialog:e}=await import(`./collaboration-InviteDialog.js`)
;return{InviteDialog:e}},__vite__mapDeps([0,1,2]),import.meta.url)).InviteDialog)
,sf=t(async()=>(await M(async()=>{let{Articles:e}=await import(`./assist-assist.js`)
;return{Articles:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).Articles)
,cf=t(async()=>(await M(async()=>{let{AssistBar:e}=await import(`./assist-assist.js`)
;return{AssistBar:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).AssistBar)
,lf=t(async()=>(await M(async()=>{let{Summary:e}=await import(`./assist-assist.js`)
;return{Summary:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).Summary)
,uf=t(async()=>(await M(async()=>{let{Translation:e}=await import(`./assist-assist.js`)
;return{Translation:e}},__vite__mapDeps([3,1,2,4,5,6,7,8,9]),import.meta.url)).Translation)
,df=t(async()=>(await M(async()=>{let{ActionCards:e}=await import(`./actions-actions.js`)
;return{ActionCards:e}},__vite__mapDeps([10,11,1,2,12,13,5,6,7,14,15]),import.meta.url)).ActionCards)
,ff=t(async()=>(await M(async()=>{let{ActionPanel:e}=await import(`./actions-actions.js`)
;return{ActionPanel:e}},__vite__mapDeps([10,11,1,2,12,13,5,6,7,14,15]),import.meta.url)).ActionPanel)
,pf=t(async()=>(await M(async()=>{let{EmailBox:e}=await import(`./email-email.js`)
;return{EmailBox:e}},__vite__mapDeps([16,17,1,2,4,5,6,7,8,18]),import.meta.url)).EmailBox)
,mf=t(async()=>(await M(async()=>{let{NewMessage:e}=await import(`./email-email.js`)
;return{NewMessage:e}},__vite__mapDeps([16,17,1,2,4,5,6,7,8,18]),import.meta.url)).NewMessage)
,hf=t(async()=>(await M(async()=>{let{ReplyRecipients:e}=await import(`./email-email.js`)
;return{ReplyRecipients:e}},__vite__mapDeps([16,17,1,2,4,5,6,7,8,18]),import.meta.url)).ReplyRecipients)
,gf=t(async()=>(await M(async()=>{let{KeyList:e}=await import(`./commands-KeyList.js`)
;return{KeyList:e}},__vite__mapDeps([19,1,2,20]),import.meta.url)).KeyList)
,_f=t(async()=>(await M(async()=>{let{Palette:e}=await import(`./commands-Palette.js`)
;return{Palette:e}},__vite__mapDeps([21,1,2,22,5,6,7,23,4,8,24,20]),import.meta.url)).Palette)
,ep=t(async()=>(await M(async()=>{let{ParkDialog:e}=await import(`./parking-ParkDialog.js`)
;return{ParkDialog:e}},__vite__mapDeps([25,1,2]),import.meta.url)).ParkDialog)
,tp=t(async()=>(await M(async()=>{let{AwayDialog:e}=await import(`./list-AwayDialog.js`)
;return{AwayDialog:e}},__vite__mapDeps([26,1,2]),import.meta.url)).AwayDialog)
,np=t(async()=>(await M(async()=>{let{BulkBar:e}=await import(`./inbox-BulkActions.js`)
;return{BulkBar:e}},__vite__mapDeps([27,1,2,5,6,7,4,8,28]),import.meta.url)).BulkBar)
,rp=t(async()=>(await M(async()=>{let{Reply:e}=await import(`./followUps-Reply.js`)
;return{Reply:e}},__vite__mapDeps([29,1,2,4,5,6,7,8,17,18,30]),import.meta.url)).Reply)
,ip=t(async()=>(await M(async()=>{let{AfterClose:e}=await import(`./corrections-AfterClose.js`)
;return{AfterClose:e}},__vite__mapDeps([31,1,2,5,6,7,32]),import.meta.url)).AfterClose)
,ap=t(async()=>(await M(async()=>{let{MergeDialog:e}=await import(`./corrections-MergeDialog.js`)
;return{MergeDialog:e}},__vite__mapDeps([33,1,2,4,5,6,7,8,32]),import.meta.url)).MergeDialog)
,op=t(async()=>(await M(async()=>{let{Routing:e}=await import(`./routing-Routing.js`)
;return{Routing:e}},__vite__mapDeps([34,35,1,2,36]),import.meta.url)).Routing)
,sp=t(async()=>(await M(async()=>{let{Finder:e}=await import(`./search-search.js`)
;return{Finder:e}},__vite__mapDeps([37,1,2,4,5,6,7,8,22,23,24,38]),import.meta.url)).Finder)
,cp=t(async()=>(await M(async()=>{let{ItemSheet:e}=await import(`./search-search.js`)
;return{ItemSheet:e}},__vite__mapDeps([37,1,2,4,5,6,7,8,22,23,24,38]),import.meta.url)).ItemSheet)
,lp=t(async()=>(await M(async()=>{let{Matches:e}=await import(`./search-search.js`)
;return{Matches:e}},__vite__mapDeps([37,1,2,4,5,6,7,8,22,23,24,38]),import.meta.url)).Matches)
,up=t(async()=>(await M(async()=>{let{RecordDetails:e}=await import(`./search-search.js`)
;return{RecordDetails:e}},__vite__mapDeps([37,1,2,4,5,6,7,8,22,23,24,38]),import.meta.url)).RecordDetails)
,dp=t(async()=>(await M(async()=>{let{Directory:e}=await import(`./inbox-Directory.js`)
;return{Directory:e}},__vite__mapDeps([39,1,2,22,5,6,7,23,4,8,24,28]),import.meta.url)).Directory)
,fp=t(async()=>(await M(async()=>{let{SavedViews:e}=await import(`./preferences-SavedViews.js`)
;return{SavedViews:e}},__vite__mapDeps([40,1,2,41]),import.meta.url)).SavedViews)
,pp=t(async()=>(await M(async()=>{let{SaveView:e}=await import(`./preferences-SavedViews.js`)
;return{SaveView:e}},__vite__mapDeps([40,1,2,41]),import.meta.url)).SaveView)
,mp=t(async()=>(await M(async()=>{let{NotificationsDialog:e}=await import(`./preferences-Notifications.js`)
;return{NotificationsDialog:e}},__vite__mapDeps([42,1,2,41,43,44]),import.meta.url)).NotificationsDialog)
,hp=[`mine`,`team`,`open`,`snoozed`,`follow_up`,`all`]
,$=P(()=>[...hp,`contacts`].find(e=>e===b.value.view)??`mine`)
,gp=()=>matchMedia(`(max-width: 720px)`).matches
;function _p(e){let t=Object.keys(b.peek()).filter(e=>e!==`open`||gp())
;return{...Object.fromEntries(t.map(e=>[e,``])),view:e}}
var em={waiting:`team`,parked:`snoozed`}
;function tm(){let[e,t=``,n]=location.hash.slice(1).split(`/`)
;e===`contacts`&&y(_p(e)),e===`inbox`&&y({..._p(em[t]??t),...n&&{open:n}})
}
tm(),addEventListener(`hashchange`,tm);
var nm={mine:tt,team:fn,open:ut,snoozed:lr,follow_up:nn,all:ia}
,rm=({queue:e})=>E.value||!!h.value?.queues.some(t=>t.pull&&t.queue===e)
,im=e=>e.board.value?.waiting.filter(t=>rm(t)&&!e.isActive(t.session))??[]
;function am(e){let{queues:t=[],unattended:n=0,follow_ups:r=0}=e.board.value??{}
,{waiting:i,answered:a,filing:o}=e.order.value
,s=e.lists.assigned.value.filter(({status:e,unread:t,mentioned:n})=>e!==`parked`||t||n)
;return{mine:i.length+a.length+o.length+s.length,team:t.filter(rm).reduce((e,t)=>e+t.waiting,n),follow_up:r}}
function om({desk:e}){let t=am(e)
,n=e.lists.unread.value.length>0||e.order.value.waiting.length>0
,r=E.value||!!e.board.value?.unattended||pe()
;return G(`nav`,{class:`inbox-views`,"aria-label":Q(`views`),children:[hp.filter(e=>e!==`open`||r).map(e=>{let r=nm[e]
;return G(`a`,{...da(_p(e)),"aria-current":e===$.value?`true`:void 0,children:[G(r,{}),G(`span`,{class:`cut`,children:Q(`view.${e}`)}),!!t[e]&&G(`span`,{class:e===`mine`&&n?`count`:`number`,children:t[e]})]},e)}),G(fp,{})]})}
function sm(e,t=``){let n=(e?.agents??[]).filter(({agent:e,disabled:n})=>e!==t&&!n)
,r=(e?.queues??[]).map(({queue:e})=>pm(e,n))
,i=e=>lm(e)?2:e.state===`ready`?0:1
;return n.sort((e,t)=>i(e)-i(t)),[...r.map(e=>({...e,status:`${e.hint} · ${e.status}`})),...n.map(dm)]}
var cm=({state:e,load:t,capacity:n})=>e===`ready`?t<n:e!==`not_ready`&&e!==`signed_out`
,lm=({state:e})=>e===`signed_out`
;function um(e,{unit:t,here:n},r){let i=[...n.values()].filter(({audience:e})=>e===`all`).map(({agent:e})=>e)
,a=(e?.agents??[]).filter(({agent:e,units:n,disabled:a})=>!a&&n.includes(t)&&![r,...i].includes(e))
,o=(e?.queues??[]).filter(e=>e.unit===t)
;return[...a.filter(e=>!lm(e)).map(dm),...o.map(({queue:e})=>pm(e,a)),...a.filter(lm).map(dm)]}
function dm(e){let{agent:t,nick:n,skills:r,queues:i}=e
;return{value:`agent ${t}`,label:_i(e),hint:[te(r),i.map(O).join(`, `)].filter(Boolean).join(` · `),target:{agent:t},status:ei(e)||fm(e),disabled:lm(e),warning:cm(e)?``:K(`transfer.agentAway`,{name:T(n||t)})}}
function fm({state:e,load:t,capacity:n}){return e===`signed_out`?K(`invite.signedOut`):e!==`ready`&&e!==`not_ready`?``:`${K(e===`ready`?`own.ready`:`own.notReady`)} · ${K(`invite.load`,{load:t,capacity:n})}`}
function pm(e,t){let n=oi.value?at.value?.[e]:void 0
,r=n??t.some(t=>t.queues.includes(e)&&cm(t))
,i=n??t.filter(({state:t,queues:n})=>t===`ready`&&n.includes(e)).length
;return{value:`queue ${e}`,label:O(e),hint:K(`transfer.queue`),target:{queue:e},status:K(`invite.available`,{count:i}),disabled:!1,warning:r?``:K(`transfer.queueAway`)}}
function mm(e){return e.code===`not_signed_in`?K(`invite.notSignedIn`):e.code===`at_capacity`?K(`invite.atCapacity`):z(e)}
var hm=e=>JSON.parse(e)
;function gm({name:e}){return G(`p`,{class:`row grow`,children:[G(mt,{}),G(`span`,{class:`cut`,dir:`auto`,children:e})]})}
function _m({file:e}){return e.value?G(`div`,{class:`row attached`,children:[G(gm,{name:hm(e.value)[1]}),G(H,{bare:!0,small:!0,iconLabel:K(`responses.noFile`),icon:k,onClick:()=>e.value=``})]}):null}
var eh=36e5
,th=({kind:e})=>e===`snooze`||e===`complete`
,nh=(e,t)=>nl(t,e.facts.value.unit)||t.kind===`snooze`&&!e.canPark
,rh=e=>e?{due:new Date(sr.now()+Number(e)*eh-6e4).toISOString()}:{}
;function ih(e){let t={}
;for(let{kind:n,value:r}
of e)n===`add`||n===`remove`?t[`${n}_tags`]=[...t[`${n}_tags`]??[],r]:t[n]=n===`queue`||n===`agent`?r:rh(r);
return t}
function ah(e,{kind:t,value:n},r=e.lastShown,i=!1){t===`add`||t===`remove`?e.request({op:`tags`,[t]:[n]}):t===`queue`||t===`agent`?e.request({op:`transfer`,[t]:n}):e.isPending(t===`snooze`?`park`:`conclude`)||(t===`snooze`?e.park({after:r,...rh(n)}):e.complete({after:r,with_reply:i}))
}
var oh=e=>JSON.parse(e.draft(`uploads`).value||`[]`)
,sh=(e,t)=>e.draft(`uploads`).value=t.length?JSON.stringify(t):``
;async function ch({size:e,name:t,...n}){let r=n.response?new File([],t):await ir({id:n.id,name:t,size:e})
,i=!r&&{error:{code:`file_gone`,status:410}}
;return{...n,kept:n.id,file:r??new File([],t),sent:0,...i}}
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
function fh(e,t){return!t||![`quick_replies`,`list`].includes(t.type)||nc(e,t)!==e?e:`${e}
${rc(t.items.map(({title:e=``})=>e))}`}
var ph=/!\[([^\]\n]*)\]\(file:(\d+)\)/g
,mh=1/3
,hh=e=>e.replace(/[^\p{L}\p{N}]/gu,``)
;function gh({text:e,isDeleted:t},n){let[r,i]=[hh(e),hh(n)]
;return(r.match(/.{1,5}/gu)?.filter(e=>i.includes(e))??[]).join(``).length>=r.length*(t?1:mh)}
var _h=(e=[],t=[])=>[...new Map([...e,...t].map(e=>[e.toLowerCase(),e])).values()]
,eg=(e,t)=>e.replace(ph,(e,n,r)=>t(Number(r))?`![${n}](file:${t(Number(r))})`:``)
,tg=class{constructor(e,t,n=`all`){let r=n=>or(e,`${t}.${n}`)
;this.scope=t,this.text=r(n),this.listed=r(`files.${n}`),this.file=r(`file`),this.content=r(`content`),this.chosen=r(`email`),this.attempt=r(`attempt`),this.choices=r(`choices`),this.quote=r(`quote`),this.armed=r(`steps`);
let i=[this.file,this.chosen,this.content,this.choices,this.quote,this.armed]
;this.all=[this.text,this.listed,...n===`all`?i:[]]
}
get files(){return tr(this.listed.value)}
get options(){return JSON.parse(this.chosen.value||`{}`)}
get parts(){return this.all.map(({value:e})=>e)}
get isEmpty(){return!this.text.value.trim()&&!this.file.value&&this.files.length===this.deleted.length}
cc(e){return this.options.cc??this.options.firstCc??_o(e[`staff.email_cc`]).filter(ho)}
copies(e){let{bcc:t,typedCc:n,typedBcc:r}=this.options
;return{cc:_h(this.cc(e),_o(n)),bcc:_h(t,_o(r))}}
get message(){let[e,t]=[dh(this.content.value,this.choices.value),Number(this.quote.value)]
;return{text:fh(this.text.value.trimEnd(),e),...e&&{content:e},...t>0&&{reply_to:t}}}
get macro(){return JSON.parse(this.armed.value||`{"steps":[],"text":""}`)}
get steps(){let{macro:e}=this
;return e.steps.length&&gh(e,this.text.value)?e.steps:[]}
setMacro(e){this.armed.value=e.steps.length?JSON.stringify(e):``
}
followText(){this.setMacro({...this.macro,isDeleted:!this.steps.length})
}
keyOf(e=null){let[t=``,n]=this.attempt.value.split(`
`)
;return n===this.submitted(e)?t:``}
submitted(e){return JSON.stringify([this.parts.slice(0,4),e])}
header(e=null){let t=this.keyOf(e)||hr()
;return this.attempt.value=`${t}
${this.submitted(e)}`,{"Idempotency-Key":t}}
change(e){this.chosen.value=JSON.stringify({...this.options,...e}).replace(/^{}$/,``)
}
addFiles(e,t){let n=e.map(e=>({...nr(e),...t?.(e)&&{isInline:!0}}))
;return this.listed.value=rr([...this.files,...n]),n}
get deleted(){let e=[...this.text.value.matchAll(ph)].map(([,,e])=>Number(e)-1)
;return this.files.flatMap(({isInline:t},n)=>t&&!e.includes(n)?n:[])}
dropDeleted(){for(let e
 of this.deleted.reverse())this.removeFile(e)
}
removeFile(e){gi(()=>{this.listed.value=rr(this.files.filter((t,n)=>n!==e)),this.text.value=eg(this.text.value,t=>t===e+1?0:t>e?t-1:t)
}),ar()
}
takeFiles(){let{files:e}=this
;return this.listed.value=``,e}
clear(){gi(()=>{for(let e
 of this.all)e.value=``;
this.all.includes(this.chosen)&&(this.attempt.value=``)
})
}
append(e){gi(()=>{this.text.value=[this.text.value,e.text.value].filter(Boolean).join(`
`),this.listed.value=rr([...this.files,...e.files]),e.clear()
})
}
restore([e=``,t=``,n=``,r=``,...i]){let[a,o]=[tr(t),this.options]
,s=JSON.parse(r||`{}`)
,c=e=>({[e]:[s[e],o[e]].filter(Boolean).join(`, `)||void 0})
;gi(()=>{this.text.value=[e,eg(this.text.value,e=>e+a.length)].filter(Boolean).join(`
`),this.listed.value=rr([...a,...this.files]),this.file.value||=n,this.change({...s,...o.cc&&r&&{cc:_h(s.cc??s.firstCc,o.cc)},...o.bcc&&{bcc:_h(s.bcc,o.bcc)},...c(`typedCc`),...c(`typedBcc`)});
for(let[e,t]
of this.all.slice(4).entries())t.value=i[e]||t.value
})
}
}
;function ng(e,t){let n=e.written(`all`)
,{parts:r,macro:i}=n
;return n.clear(),e.trouble.value=``,e.draft(`began`).value=``,{after:t,parts:r,undo:i.undo}}
function rg(e,t,n){let r=ng(e,t-1)
;n?ig(e,r):ar()
}
function ig(e,t){let n=e.draft(`sent`)
;n.value=JSON.stringify([...JSON.parse(n.value||`[]`),t]),og(e)
}
function ag(e,{scope:t,parts:n,undo:r=[]}){(t?new tg(e.store,t):e.written(`all`)).restore(n);
for(let t
 of r)ah(e,t);
e.to.value===`staff`&&(e.trouble.value=J(`email.undone`));
let i=t&&e.desk.open?.(t.split(`.`)[1]??``,`visit`)
;i&&(i.trouble.value=J(`email.forwardUndone`),e.desk.chosen?.peek()===e.session&&e.desk.choose?.(i.session))
}
function og(e){let{model:t}=e
,n=e.draft(`attempt`).value&&!e.isSending.value&&e.written(`all`).keyOf()
,r=n&&t.events.value.find(({id:e})=>e===n)
;r&&rg(e,r.seq,`envelope`in r);
let i=e.draft(`sent`)
;if(!i.value)return;let{deliveries:a}=ss(t).value
,o=t.events.value.filter(({seq:n,by:r,by_staff:i})=>a.has(n)&&(i===e.agent||t.isMine(r)))
,s=[]
,c=JSON.parse(i.value).filter(n=>{let[r,...i]=o.filter(({seq:e})=>e>n.after)
,{status:c=`sending`,reason:l}=a.get(r?.seq??0)??{}
;if(c!==`skipped`||l!==`cancelled`)return[`sending`,`retrying`].includes(c)&&!e.facts.value.isClosed;s.push(n);
let[,u=``,d]=n.parts
,f=r&&`envelope`in r?[]:i.slice(0,tr(u).length+ +!!d)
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
;async function fg(e){let t=await N(`GET /v1/channels/{name}/email`,{path:{name:e}})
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
 of n.files){let t=await ir(e)
;if(!t)throw K(`write.lostFile`,{file:T(e.name)});o.append(`file`,t,e.name||`file`)
}let s={path:{session:t},header:n.header(),file:o,timeoutMs:cg,onProgress(){}}
,c=0
;return fr(()=>cr(e,{...s,token:di.peek()?.token}),e=>{if(e.code===`no_file_store`||e.status===429)throw e;if(c++>=sg)throw J(`unconfirmed`)})}
var _g=e=>e.code===`unread_messages`?ri(`refused.unreadReply`):z(e)
;function e_(e,{files:t}){let n=t[Number(e.field?.match(/^file\.(\d+)$/)?.[1])-1]
;return n?`${T(n.name)}: ${z({...e,field:`text`})}`:e.status===422&&/^b?cc$/.test(e.field??``)?J(`email.badCc`):_g(e)}
async function t_(e,{after:t,channel:n},r){let[i,a]=[e.written(`all`),n?.kind===`email`]
;try{if(a&&!await pg(e.facts.value.channel))return null;let n={...a?hg(i,e.facts.value.data):i.message,after:t,...mg(e,t),...ih(r)}
,{seq:o}=await gg(`POST /v1/sessions/{session}/messages`,e.session,i,n,a?`email`:`message`)
;return rg(e,o,a&&!i.isEmpty),!0}catch(t){let{code:n,status:r=0}=t instanceof dr?t:{}
;return n===`level_too_low`?null:(e.trouble.value=hi(t,e=>e_(e,i)),r===409&&(e.draft(`began`).value=``),lg.includes(r)&&n!==`message_id_reused`&&(e.draft(`attempt`).value=``),!1)}}
function n_(e){let{isOwnStart:t,channel:n,last:r}=e.facts.value
,i=t&&n!==``
,{data:a}=ti(async()=>i?_a(e.session):null,`${e.session} ${i}`,r?.seq)
;return t&&(!a.value||!!a.value.hides_history)}
var r_=5
;async function i_(e,t,n){let r=[]
,i=``
;for(let t=0
;t<r_&&(t===0||i);t+=1){let t=await N(`GET /v1/threads/{thread}`,{path:{thread:e},query:{through:n,cursor:i}})
;r.push(...t.records),i=t.cursor??``
}let a=r.findIndex(e=>e.session===t)
;return(a<0?r:r.slice(0,a)).reverse()}
function a_({one:e,thread:t}){let n=n_(e)
,{data:r}=ti(()=>i_(t,e.session,n?``:e.through),e.session+n)
;return r.value?.length?G(`nav`,{class:`thread row`,"aria-label":K(`thread.title`),children:[G(`span`,{class:`small-text soft`,children:K(`thread.title`)}),r.value.map(t=>G(H,{bare:!0,small:!0,"aria-current":e.past.value?.session===t.session?`true`:void 0,onClick:()=>e.past.value=t,children:[me(t.started),` `,_r(t.started)]},t.session))]}):null}
var o_={session:``,seq:0,nick:``,status:`active`,at:``,service:``,queue:null,channel:null,agent:null,workbin:null,tags:[],overdue:!1,readable:!0,unread:!1,mentioned:!1,undelivered:!1}
,s_=({status:e})=>e===`active`||e===`wrap_up`
,c_=({status:e,readable:t,channel:n,service:r})=>e===`waiting`&&t&&!n&&!!j(r)?.inbox
;function l_({mentioned:e,inbox:t,agent:n,unread:r},i){return!!(e||(t?t.unread&&(n??i)===i:r))}
var u_=({status:e,at:t,inbox:n})=>e===`waiting`?t:n?.waiting_since??null
,d_=({at:e,inbox:t})=>t?.last_activity??e
;function f_({waiting:e,open:t}){let n=t.filter(({state:e,agent:t})=>e===`online`||t).map(e=>({...e,status:e.state===`online`?e.agent?`active`:`unassigned`:`wrap_up`}))
;return[...e.map(e=>({...e,status:`waiting`})),...n].map(e=>({...o_,...e,nick:e.nick??``,at:e.since,overdue:!!e.overdue}))}
function p_(e){let{session:t,service:n,queue:r,channel:i=null,tags:a=[],started:o}=e
,s=e.ended?e.state===`closed`?`closed`:`wrap_up`:e.parked?`parked`:`open`
,c=e.inbox?e.inbox.assignee:e.last_agent??e.agents.at(-1)??null
;return{...o_,session:t,service:n,queue:r,channel:i,tags:a,at:o,status:s,agent:c,nick:e.contact.name??``}}
var m_=[`state`,`queue`,`service`,`channel`,`agent`,`unit`,`tag`]
,h_=e=>Object.fromEntries(m_.flatMap(t=>e[t]?[[t,e[t]]]:[]))
,g_=e=>[...m_,`text`].some(t=>e[t])
,__=[`queued`,`live`,`mentions`,`waiting`,`bot`,`answered`,`snoozed`,`follow_up`]
,e1=e=>[...new Map(e.map(e=>[e.session,e])).values()]
,t1=({tags:e,priority_tag:t})=>[...new Set(t?[t,...e]:e)]
,n1=({status:e,priority:t=0})=>e===`parked`||e===`follow_up`?0:t
,r1=3e5
;function i1({desk:e,session:t,name:n,channel:r,class:i,badges:a,wait:o,time:s,children:c}){let l=e.chosen.value===t
;return G(`li`,{class:`listed`,children:[G(`a`,{class:`line ${i} ${l?`here`:``}`,"aria-current":l?`true`:void 0,"data-session":t,...da({open:t},()=>e.choose(t)),children:[G(`span`,{class:`portrait`,children:[G(_t,{name:n,class:uc(n),.../^\p{L}/u.test(n)?{}:{icon:tt}}),G(is,{channel:r??void 0})]}),G(`span`,{class:`name`,children:[G(`b`,{class:`cut`,dir:`auto`,children:n}),a]}),o?G(a1,{...o}):G(`span`,{class:`time`,children:s}),c]}),G(`label`,{class:`select`,children:G(`input`,{type:`checkbox`,"aria-label":Q(`select`,{name:n}),checked:e.bulk.selected.value.includes(t),onChange:({currentTarget:n})=>e.bulk.select([t],n.checked)})})]})}
function a1({since:e,due:t,isOverdue:n}){let r=Date.parse(e)
,i=n?1:(Z.value-r)/(t?Date.parse(t)-r:r1)
,a=i>=1?`hot`:i>=2/3?`warm`:``
;return G(V,{children:[G(`span`,{class:`time wait ${a}`,children:er(et(e))}),G(`span`,{class:`tide ${a}`,style:{"--t":i.toFixed(2)}})]})}
var o1=3
,s1=({agent:e,workbin:t})=>e?ra(e):t?ma(t):``
;function c1({session:e,readable:t,status:n,preview:r}){let i=a(null)
,o=t&&!r&&(n!==`follow_up`||E.value||pe())
;return R(()=>{let t=o
;return as(e,()=>t).then(e=>{t&&(i.value=e),t&&e?.isSample&&(mo.value=!0)
}),()=>{t=!1
}},[e,o,n===`unassigned`,eo.value]),i.value}
function l1({desk:e,entry:t,found:n}){let{session:r,status:i,queue:a,channel:o,preview:s,overdue:c}=t
,l=c1(t)
,u=t.subject||l?.subject
,d=u_(t)
,f=l_(t,e.agent)
,p=e.chosen.value!==r&&e.store.get(`session.${r}.draft.all`)
,m=t1(t)
,h=n?.result||t.inbox?.with_bot&&Q(`withBot`)||(n||i===`wrap_up`)&&Q(`status.${i}`)
;return G(i1,{desk:e,session:r,name:q(oc(t.nick)||oc(l?.nick)||n?.alias,r),channel:o,class:`${f?`unread`:``} ${n?`hit`:``}`,wait:d?{since:d,due:t.inbox?.reply_by,isOverdue:c}:null,time:G(`time`,{dateTime:d_(t),children:n?.time??la(d_(t))}),badges:G(V,{children:[t.mentioned?G(`span`,{class:`count mention`,children:Q(`mentioned`)}):f&&G(`span`,{class:`dot on`,children:G(`span`,{class:`unseen`,children:Q(`unread`)})}),t.undelivered&&G(`span`,{class:`overdue`,children:K(`followUp.undelivered`)}),t.action_unknown&&G(`span`,{class:`overdue`,children:K(`followUp.action`)}),c&&G(`span`,{class:`overdue`,children:K(`line.overdue`)})]}),children:[u&&G(`span`,{class:`last subject cut`,dir:`auto`,children:u}),n?.snippets||t.readable&&G(`span`,{class:`last opening cut`,dir:`auto`,children:[p?G(`b`,{class:`draft`,children:[K(`line.draft`),` `]}):s?.from_customer===!1&&G(nn,{size:`small`}),p||s?.from_customer===!1?us(p||(s?.text??``)):(s??l)?.text]}),G(`span`,{class:`details`,children:[G(ts,{channel:o??void 0,bare:!0}),G(`span`,{class:`cut`,children:a?O(a):v(t.service)}),m.slice(0,o1).map(e=>G(`span`,{class:`chip cut ${e===t.priority_tag?`priority`:uc(e)}`,children:rt(e)},e)),m.length>o1&&G(`span`,{title:m.map(rt).join(`, `),children:[`+`,m.length-o1]}),G(`span`,{class:`cut end`,children:[h,($.value!==`mine`||t.agent!==e.agent)&&s1(t)].filter(Boolean).join(` · `)})]})]})}
var u1=`finish`
,d1=`finish-menu`
;function f1({one:e}){return G(`span`,{class:`own complete`,children:[G(H,{small:!0,icon:he,"aria-label":K(`finish.go`),disabled:e.isPending(`conclude`),onClick:p1,children:G(`span`,{class:`word`,children:K(`finish.go`)})}),G(d,{id:d1,label:K(`finish.long`),icon:L,form:!0,children:G(m1,{one:e})})]})}
var p1=()=>document.querySelector(`#${u1}`)?.requestSubmit()
;function m1({one:e}){let{service:t,disposition:n,phase:r}=e.facts.value
,i=a(``)
,o=function(e){return(h.value?.services.find(t=>t.service===e)?.dispositions??[]).map(e=>({value:e,label:A(e)}))}(t)
,s=e.draft(`result`)
,c=e.draft(`finish`)
,l=e.isPending(`conclude`)
,d=t=>{let n=String(new FormData(t).get(`disposition`)??``).trim()
,r=sa(o,n)
;if(t.closest(`[popover]`)?.togglePopover(!!n&&o.length>0&&!r),n&&o.length&&!r){let e=o.map(({label:e})=>T(e)).slice(0,8)
;i.value=K(`finish.unknown`,{name:T(n),names:e.join(`, `)});
return}let a=r?.value??n
,s=String(new FormData(t).get(`note`)??``).trim()
;e.complete({...a?{disposition:a}:{},...s?{note:s}:{}})
}
;return G(`form`,{id:u1,class:`conclude`,onSubmit:e=>{e.preventDefault(),d(e.currentTarget)
},children:[G(it,{name:`disposition`,label:K(`finish.result`),choices:o,text:s.value,hint:n&&A(n),onText:e=>{s.value=e,i.value=``
},trouble:i.value}),G(pa,{label:K(`finish.note`),name:`note`,lines:2,value:c.value,onInput:({currentTarget:e})=>c.value=e.value}),e.hasModel&&G(lf,{session:e.session,note:c,isAutomatic:r===`wrap-up`}),G(H,{type:`submit`,primary:!0,icon:he,disabled:l,children:[l?de(`talk.sending`):K(`finish.go`),` `,G(`kbd`,{children:Y(`finish`)})]}),j(t)?.inbox&&G(`div`,{class:`row`,children:[G(H,{bare:!0,small:!0,disabled:l,popovertarget:`finish-menu`,onClick:()=>e.complete({dismiss:!0}),children:K(`finish.noReply`)}),G(H,{bare:!0,small:!0,icon:u,disabled:l,popovertarget:`finish-menu`,onClick:()=>e.complete({spam:!0}),children:K(`finish.spam`)})]})]})}
function h1({desk:e,one:t}){let{phase:n,isClosed:r,audience:i,invitedAs:a,service:o,completing:s,inbox:c}=t.facts.value
;return n===`taking`?G(`p`,{class:`done`,children:K(`done.taking`,{name:T(t.name)})}):n===`wrap-up`&&i===`all`&&!a?G(`div`,{class:`done wrap-up`,children:[G(t0,{one:t}),G(`p`,{children:K(`done.file`)}),G(m1,{one:t})]}):s?G(r0,{desk:e,one:t,text:Q(s.outcome===`spam`?`done.spam`:`done.closed`),children:G(H,{disabled:e.pulling.value.has(t.session),onClick:()=>void e.pull(t.session,c?.assignee),children:Q(`undo`)})},`completing`):r?G(V,{children:[G(ip,{desk:e,one:t}),G(e0,{desk:e,one:t})]}):o?G(V,{children:[G(t0,{one:t}),G(n0,{desk:e,one:t})]}):null}
function g1({model:e}){let t=e.events.value.findLast(({type:e})=>e===`delivery_recorded`)
;return t?.type===`delivery_recorded`&&t.outcome===`retrying`}
var _1=e=>!e.written(`all`).isEmpty&&!e.isSending.value
;function e0({desk:e,one:t}){let n={session:t.session}
,{disposition:r,phase:i,mergedInto:o}=t.facts.value
,{error:s,run:c}=mi()
,l=a(null)
,u=ha(()=>e.board.value?.follow_ups).value
,d=F(!1)
;d.current||=_1(t);
let f=i===`reading`||$.value===`follow_up`||d.current
,{data:p,problem:m}=ti(async()=>f?N(`GET /v1/follow-ups/{session}`,{path:n}):null,`${f}`,`${u} ${t.model.events.value.length}`)
;if(p.value&&p.value.entry.reason!==`action`)return G(rp,{desk:e,one:t,title:K(`followUp.${g1(t)?`delayed`:p.value.entry.reason}`),reach:m.value?void 0:p.value.reach,problem:m.value?.details,onClose:()=>e.choose(null)});if(o)return G(r0,{desk:e,one:t,text:Q(`done.merged`),children:!e.only&&G(H,{onClick:()=>e.choose(o),children:Q(`merge.open`)})});if(l.value)return G(rp,{desk:e,one:t,reach:l.value,isReopening:!0,onClose:()=>l.value=null});let h=async()=>l.value=await N(`GET /v1/records/{session}/reach`,{path:n})
;return G(V,{children:[G(t0,{one:t}),G(r0,{desk:e,one:t,text:r?K(`done.as`,{result:T(A(r))}):K(`done.done`),children:[!e.only&&!dc(t.model.events.value)&&G(H,{onClick:()=>void c(h),children:Q(`reopen`)}),G(dt,{text:s.value})]})]})}
function t0({one:e}){if(!_1(e))return null;let t=e.written(`all`)
,n=()=>{t.clear(),ar()
}
;return G(`div`,{class:`done row unsent`,role:`status`,children:[G(`div`,{class:`grow`,children:[G(`b`,{children:K(`done.unsent`)}),G(hs,{text:[t.text.value,...t.files.map(({name:e})=>e)].join(`
`),markdown:!0})]}),G(H,{onClick:n,children:de(`talk.throwAway`)})]})}
function n0({desk:e,one:t}){let{session:n}=t
,{parked:r,assigned:i,queue:a,phase:o}=t.facts.value
,s=ti(()=>N(`GET /v1/inbox/{session}`,{path:{session:n}}),n,`${r?.seq} ${i} ${a}`).data.value
,c=s&&[Q(`status.${s.status}`),s1(s)].filter(Boolean).join(` · `)
,l=!!r||s?.status===`parked`
,u=E.value&&!e.only&&(o===`reading`||$.value!==`mine`)
,d=l||u||s?.status===`waiting`&&rm(s)
,f=ie(`inbox`,`watch`,e.isServing)
;return G(r0,{desk:e,one:t,text:r?K(`done.parked`,{due:la(r.due)}):c??``,children:[u&&G(V,{children:[G(H,{bare:!0,title:K(`done.whyLong`),onClick:()=>t.dialog.value=`routing`,children:K(`done.why`)}),G(`a`,{class:`button`,...f,href:`${f.href}?monitor=${n}`,children:K(`done.coach`)})]}),d&&G(H,{primary:o===`reading`,disabled:e.pulling.value.has(n),onClick:()=>void e.pull(n,i),children:l?K(`workbin.resume`):Q(i?`takeOver`:`take`)})]})}
function r0({desk:e,one:t,text:n,children:r}){let i=F(null)
,a=t.facts.value.phase===`done`
;return R(()=>{a&&document.activeElement===document.body&&i.current?.querySelector(`button`)?.focus()
},[]),G(`div`,{ref:i,class:`done row`,children:[G(`span`,{class:`grow`,children:n}),a&&G(i0,{desk:e,one:t,primary:!0}),a&&G(H,{onClick:()=>e.close(t.session),children:K(`done.close`)}),r]})}
function i0({desk:e,one:t,primary:n=!1}){let r=e.conversations.value.get(e.order.value.waiting[0]??``)
,i=e.lists.listed.value.filter(({session:e,status:n})=>e!==t.session&&n===`open`)
,a=i.find(({session:t})=>t===e.lists.near(1))??i[0]
,o=r??(a&&{session:a.session,name:q(a.nick,a.session)})
;return!o||e.only?null:G(H,{primary:n,small:!n,class:`next`,onClick:()=>e.choose(o.session),children:G(`span`,{class:`cut`,children:K(`done.next`,{name:T(o.name)})})})}
var a0=(e,t)=>{switch(e.type){case`queued`:case`offered`:case`away`:case`back`:case`stopped`:return null;case`identified`:return t.events.peek().find(({type:e})=>e===`identified`)?.seq===e.seq?null:ac(e,t);case`joined`:return e.party.role===`customer`?null:ac(e,t);case`concluded`:return e.agent===di.value?.agent?null:ac(e,t);case`disposition`:return ac({...e,code:A(e.code)},t);default:return ac(e,t)}}
,o0=36e5
,s0=8
,c0=720*o0
;function l0(e){let t=new Date(e+2*o0-1).setMinutes(0,0,0)
,n=t=>{let n=new Date(e)
;return n.setDate(n.getDate()+t),n.setHours(s0,0,0,0)}
,r=(8-new Date(e).getDay())%7
;return[t,n(1),n(r>1?r:r+7)]}
var u0=e=>new Date(e-new Date(e).getTimezoneOffset()*6e4).toISOString().slice(0,16)
;function d0({one:e}){return G(d,{label:K(`park.go`),icon:lr,worded:!0,children:[G(`p`,{class:`small-text soft`,children:K(`park.hint`)}),l0(Z.value).map((t,n)=>G(H,{bare:!0,disabled:e.isPending(`park`),"aria-label":K(`park.until`,{due:la(t,Z.value)}),onClick:()=>e.park({due:new Date(t).toISOString()}),children:la(t,Z.value)},n)),G(H,{bare:!0,icon:g,onClick:()=>e.dialog.value=`park`,children:K(`park.options`)})]})}
var f0=`customer.language`
,p0=`customer.language_guess`
,m0=`system.reference`
,h0=e=>e.data[`customer.language`]||g0(e)
,g0=({data:e,contact:t})=>t.language||e[`system.language`]||e[`system.locale`]||``
,_0=({identity:e,link:t})=>e!==``||!!t?.verified
,ev=e=>h.value?.agents.filter(({units:t,disabled:n})=>t.includes(e)&&!n)??[]
;function tv({agent:e,nick:t},n){let r=n.some(n=>n.agent!==e&&[n.agent,n.nick].map(m).includes(m(t)))
;return t&&!r?t:e}
var nv=e=>e.split(/(?:^|[\s(,;])@(?=\S)/).slice(1)
;function rv(e,t){let n=nv(e).map(m).flatMap(e=>{let n=t=>t!==``&&e.startsWith(m(t))&&!/^[-_.@]?[\p{L}\p{N}]/u.test(e.slice(m(t).length))
;return t.filter(({agent:e,nick:t})=>n(e)||n(t)).flatMap(e=>[e.agent,tv(e,t)].filter(n).map(({length:t})=>({agent:e.agent,length:t}))).sort((e,t)=>t.length-e.length)[0]?.agent??[]})
;return[...new Set(n)]}
var iv={mentions:20,words:5}
,av=(e,t)=>nv(e).slice(0,iv.mentions).flatMap(e=>{let n=e.match(/[\p{L}\p{M}\p{N}]+/gu)?.slice(0,iv.words)??[]
,r=n.map((e,t)=>n.slice(0,t+1).join(` `))
;return r.filter((e,n)=>r.slice(0,n).every(t))})
,ov=e=>/(?:^|[\s(,;])@(\S*|\S+(?: [^\s@]*){1,4})$/.exec(e)?.[1]
,sv=`agent `
,cv=`queue `
,lv=`step `
,uv=e=>(j(e)?.steps??[]).map(({step:e,title:t})=>({value:lv+e,label:t,group:K(`transfer.step`)}))
,dv=`transfer`
;function fv({one:e}){let t=a(``)
,n=a(``)
,r=e.draft(`transfer`)
,i=a(!0)
,o=a(!1)
,s=ai(t.value,o.value)
,c=sm(h.value,di.value?.agent)
,l=e=>c.filter(({value:t})=>t.startsWith(e))
,u=[...l(cv),...uv(e.facts.value.service),...l(sv)]
,f=u.some(({value:e})=>e.startsWith(lv))
,p=a=>{let o=new FormData(a)
,s=String(o.get(`target`)??``).trim()
,c=sa(u,s)??u.find(({value:e})=>e.slice(6).toLowerCase()===s.toLowerCase())
;if(!c){let e=u.map(({label:e})=>T(e)).slice(0,8)
;n.value=K(`transfer.unknown`,{name:T(s),names:e.join(`, `)});
return}let l=function(e,t){return e.startsWith(lv)?{step:e.slice(5),return:t}:e.startsWith(sv)?{agent:e.slice(6)}:{queue:e.slice(6)}}(c.value,i.value)
;e.forget(`transfer`),r.value.trim()&&e.model.thread.post({op:`note`,text:r.value.trim()}),e.model.thread.post({op:`transfer`,...l}),r.value=``,t.value=``,n.value=``,a.closest(`[popover]`)?.hidePopover()
}
;return G(d,{id:dv,label:K(`transfer.go`),icon:dn,worded:!0,form:!0,onToggle:e=>{o.value=e,e||([t.value,n.value]=[``,``])
},children:G(`form`,{class:`transfer`,onSubmit:e=>{e.preventDefault(),p(e.currentTarget)
},children:[G(it,{name:`target`,label:K(f?`transfer.toOrStep`:`transfer.to`),empty:s,choices:u,text:t.value,onText:e=>{t.value=e,n.value=``
},trouble:n.value}),G(`p`,{class:`availability`,role:`status`,children:sa(c,t.value)?.warning}),sa(u,t.value)?.value.startsWith(lv)&&G(`label`,{class:`row`,children:[G(`input`,{type:`checkbox`,checked:i.value,onChange:({currentTarget:e})=>i.value=e.checked}),K(`transfer.return`)]}),G(pa,{label:K(`transfer.note`),name:`word`,lines:2,value:r.value,onInput:({currentTarget:e})=>r.value=e.value}),e.hasModel&&o.value&&G(lf,{session:e.session,note:r,isAutomatic:!0,isTemporary:!0}),G(H,{type:`submit`,primary:!0,children:K(`transfer.go`)})]})})}
var pv=30
;function mv({inbox:e,unit:t,service:n},r){let i=e?.assignee
,a=(e,t,n,r)=>({value:e,label:t,status:n,request:r})
,o=h.value&&{...h.value,agents:ev(t),queues:h.value.queues.filter(e=>e.unit===t)}
;return[...i===r?[]:[a(r,K(`assign.me`),``,{op:`pull`,...i&&{from:i}})],...sm(o).filter(({target:e})=>`queue`in e||e.agent!==r&&e.agent!==i).map(({target:e,label:t,status:n})=>a(`agent`in e?e.agent:e.queue,t,n,{op:`transfer`,...e})),...(j(n)?.steps??[]).map(({step:e,title:t})=>a(e,t,K(`transfer.step`),{op:`transfer`,step:e}))]}
function hv({one:e,me:t}){let n=a(``)
,r=a(!1)
,i=ai(n.value,r.value,e.facts.value.unit)
,o=e.facts.value.inbox?.assignee
,c=mv(e.facts.value,t)
,l=s(c,n.value).slice(0,pv)
;return G(d,{id:dv,class:`assign`,label:K(`assign.title`),text:o?U(o):K(`assign.go`),icon:tt,worded:!0,onToggle:e=>{r.value=e,e||(n.value=``)
},children:[G(`input`,{class:`field`,"aria-label":K(`assign.find`),placeholder:K(`assign.find`),value:n.value,onInput:({currentTarget:e})=>n.value=e.value,onKeyDown:t=>{let[n]=s(c,t.currentTarget.value)
;t.key===`Enter`&&!t.isComposing&&n&&(t.preventDefault(),fe(dv),e.request(n.request))
}}),l.map(({label:t,status:n,request:r})=>G(H,{bare:!0,onClick:()=>e.request(r),children:[G(`bdi`,{class:`cut`,children:t}),` `,G(`span`,{class:`soft small-text`,children:n})]},JSON.stringify(r))),l.length===0&&G(`p`,{class:`soft`,children:i})]})}
function gv({one:e,isServing:t}){return G(d,{label:K(`more.title`),icon:gt,children:[t&&G(H,{bare:!0,onClick:()=>e.close(),children:K(`more.close`)}),G(H,{bare:!0,onClick:()=>e.leave(),children:K(t?`more.leave`:`more.leaveCoaching`)})]})}
function _v({desk:e}){let t=e.order.value.waiting.length
;return e.only?null:G(H,{bare:!0,small:!0,class:`back`,"aria-label":K(`sheet.back`,{count:t}),onClick:()=>e.choose(null,!1),children:[G(rn,{class:`back-arrow`}),t||``]})}
var ey=e=>ss(e.model).value.isEmail&&!!e.facts.value.data[`customer.subject`]
;function ty({one:e}){let t=e.facts.value.data[m0]
;return t?G(`bdi`,{class:`reference soft`,title:K(`sheet.reference`),children:t}):null}
function ny({desk:e,one:t,onPerson:n}){let{phase:r,invitedAs:i,inbox:a,isClosed:o,data:s}=t.facts.value
,c=X(t.facts.value)
,{value:l}=t.model.events
,d=B(()=>s[`customer.subject`]||go(l).text,[l])
,f=l[0]?.type===`created`&&!!l[0].forwarded_from
,p={name:``,identifiers:[],channel:co(l),forward:{model:t.model,subject:s[`customer.subject`]??``,through:t.through}}
,m=F(null)
;return R(()=>{gp()&&!e.only&&!document.activeElement?.offsetParent&&m.current?.focus()
},[t]),G(`header`,{children:[G(_v,{desk:e}),G(`div`,{class:`grow`,children:[G(`h2`,{class:`cut`,dir:`auto`,tabIndex:-1,ref:m,children:t.name}),!ey(t)&&G(`p`,{class:`topic cut`,dir:`auto`,title:d,children:d})]}),ey(t)&&G(`div`,{class:`subject`,children:[G(`p`,{class:`topic grow`,dir:`auto`,title:d,children:d}),G(ty,{one:t})]}),G(`div`,{class:`actions`,children:[c&&!a&&G(H,{bare:!0,small:!0,icon:ci,iconLabel:K(`invite.go`),title:K(`invite.long`),onClick:()=>t.dialog.value=`invite`}),c&&io(h.value?.channels,p).length>0&&G(H,{bare:!0,small:!0,icon:re,iconLabel:J(`email.forward`),onClick:()=>e.newMessage.value=p}),c&&a&&!f&&ca(p.channel)?.kind===`email`&&G(H,{bare:!0,small:!0,icon:tn,iconLabel:Q(`merge`),title:Q(`merge.title`),onClick:()=>t.dialog.value=`merge`}),c&&a&&G(hv,{one:t,me:e.agent}),!a&&(c||r===`reading`&&!o&&E.value)&&G(fv,{one:t}),t.canPark&&G(d0,{one:t}),c&&a&&G(H,{bare:!0,small:!0,icon:u,"aria-label":K(`finish.spam`),onClick:()=>t.complete({spam:!0}),children:Q(`spam`)}),c&&G(f1,{one:t}),r===`open`&&i&&G(H,{small:!0,onClick:()=>t.leave(),children:K(`colleague.leave.${i}`)}),r===`open`&&!i&&!a&&G(gv,{one:t,isServing:c})]}),G(H,{small:!0,class:`fold`,icon:_e,iconLabel:K(`person.title`),onClick:n})]})}
function ry({one:e,past:t}){return G(V,{children:[G(`p`,{class:`notice quiet`,children:[G(`span`,{class:`grow`,children:K(`past.title`,{service:v(t.service),day:l(t.started)})}),G(H,{small:!0,onClick:()=>e.past.value=null,children:K(`past.back`)})]}),G(iy,{session:t.session,through:e.through},t.session)]})}
function iy({session:e,through:t}){let n=a(null)
,r=a(``)
;return R(()=>(cc(e,t).then(e=>n.value=e,e=>r.value=e instanceof dr?z(e.details):String(e)),()=>n.peek()?.dispose()),[e]),n.value?G(fo,{model:n.value,describe:a0,through:t}):G(`p`,{class:`roll waits`,role:`status`,children:r.value||K(`past.loads`)})}
var ay=5
,oy=8e3
;function sy({one:{model:e},me:t}){let n=e instanceof nt?Object.entries(e.composing.value):[]
,r=new Set([...n.filter(([,e])=>Z.value-e<oy).map(([e])=>e),...[...e.typists.value.keys()].flatMap(t=>e.party(t)?.agent??[])])
;r.delete(t);
let i=[...r].map(e=>T(U(e))).join(`, `)
;return G(`div`,{"aria-live":`polite`,children:i&&G(`p`,{class:`notice replying`,children:K(`sheet.replying`,{names:i,count:r.size})})})}
function cy({shown:e,lines:t,isOpen:n}){let r=dh(e.value,t.value)
;return!r&&!n.value?null:G(`div`,{class:`beside`,children:[e.value&&r?G(ps,{content:r}):G(`textarea`,{name:`choices`,class:`field`,dir:`auto`,rows:3,"aria-label":K(`choices.lines`),placeholder:K(`choices.lines`),value:t.value,ref:e=>{e&&!t.peek()&&e.focus()
},onInput:({currentTarget:e})=>{t.value=e.value
}}),G(H,{bare:!0,small:!0,iconLabel:K(`choices.drop`),icon:k,onClick:()=>{e.value=``,t.value=``,n.value=!1
}})]})}
function ly({one:e}){let t=e.written(`all`)
,{macro:n,steps:r}=t
;if(pi(()=>t.followText(),[t.text.value]),R(()=>void(n.steps.length&&po()),[JSON.stringify(n.steps)]),r.length===0)return null;let i=i=>{t.setMacro({...n,steps:r.filter(e=>e!==i)}),e.trouble.value=``
}
;return G(`div`,{class:`tags macro`,role:`status`,children:[G(`span`,{class:`small-text soft`,children:_c(`macro.also`)}),r.map(t=>{let n=el(t)
;return G(`span`,{class:`chip ${nh(e,t)?`impossible`:``}`,children:[G(`span`,{class:`cut`,children:nh(e,t)?_c(`macro.impossible`,{step:n}):n}),G(`button`,{type:`button`,"aria-label":_c(`macro.drop`,{step:n}),disabled:e.isSending.value,onClick:()=>i(t),children:G(k,{size:`small`})})]},n)})]})}
var uy=e=>e.match(/(?:^|\n)\/([^\n/]*)$/)?.[1]??null
,dy=(e,t)=>e.replace(/\/[^\n/]*$/,()=>t)
,fy=class{constructor(e,t=``){this.found=D(null),this.at=D(0),this.typed=null,this.answer=Promise.resolve(),this.session=e,this.channel=t
}
look(e){e!==this.typed&&(this.typed=e,this.at.value=0,e===null?this.found.value=null:this.answer=this.ask(e))
}
async take(){return await this.answer,this.found.value?.[this.at.value]}
async ask(e){let{responses:t}=await N(`GET /v1/responses`,{query:{session:this.session,channel:this.channel,q:e}}).catch(()=>({responses:[]}))
;e===this.typed&&(this.found.value=t)
}
}
,py=`responses`
;function my(e,t,{isOn:n,takesSteps:r,channel:i=``}){let{text:a,content:o,file:s}=t
,c=B(()=>new fy(e,i),[e,i])
,l=n?uy(a.value):null
;R(()=>c.look(l),[c,l]);
let u=B(()=>{let e=!1
,n=!1
,i=async()=>{e=!0,c.look(uy(a.peek()));
let i=await c.take()
;i&&gi(()=>{a.value=dy(a.peek(),i.text),o.value=i.content?JSON.stringify(i.content):``,i.file&&(s.value=JSON.stringify([i.name,i.file])),r&&i.effects&&t.setMacro({steps:tl(i.effects),text:i.text})
}),i&&n&&setTimeout(()=>document.getElementById(`write`)?.closest(`form`)?.requestSubmit()),e=!1,n=!1
}
;return(t,r)=>{r&&e?n=!0:i()
}},[c,a,o,s,n])
,d=c.found.value?.length??0
,f=ct({id:py,count:d,at:c.at,picks:ms,onPick:u,followsPointer:!0})
;return{finder:c,list:f,onKey:e=>n&&uy(a.peek())!==null&&c.found.peek()?.length!==0&&f.onKey(e)}}
var hy=({effects:e})=>tl(e).map(el).join(` · `)
;function gy({found:e,list:t,customer:n,channel:r,hasSteps:i}){let a=e[t.active]
;return G(`div`,{class:`responses`,children:[G(`div`,{id:py,role:`listbox`,"aria-label":K(`responses.title`),class:`found`,children:[e.map((e,n)=>G(`div`,{class:`response`,...t.option(n),children:[G(`b`,{class:`cut`,dir:`auto`,children:e.shortcut??e.name}),G(`span`,{class:`cut soft`,dir:`auto`,children:e.text||i&&hy(e)})]},e.name)),!e.length&&G(`p`,{class:`soft`,children:K(`responses.none`)})]}),a&&G(_y,{one:i?a:{...a,effects:void 0},customer:n,channel:r})]})}
function _y({one:e,customer:t,channel:n}){let{text:r,content:i,file:a,effects:o}=e
,s=n?.capabilities&&ro(r,i,n.capabilities)
;return G(`div`,{class:`preview`,children:[r&&G(`p`,{class:`small-text soft`,children:K(`responses.seen`,{name:t})}),r&&!s&&G(`div`,{class:`message mine last`,children:G(`div`,{class:`what`,children:[G(hs,{text:i?nc(r,i):r,markdown:!n||n.kind===`email`}),i&&G(ps,{content:i}),a&&G(gm,{name:a})]})}),n&&G(no,{channel:n,text:r,content:i,hasFile:!!a}),o&&G(`p`,{class:`small-text`,children:`${_c(`macro.also`)} ${hy(e)}`}),G(`p`,{class:`small-text soft how`,children:[G(`kbd`,{children:`↑`}),` `,G(`kbd`,{children:`↓`}),` `,K(`commands.choose`),` `,G(`kbd`,{children:`Enter`}),` `,K(`responses.take`)]})]})}
function e2({one:e,to:t,label:n,isOnly:r}){return G(`label`,{children:[G(`input`,{type:`radio`,name:`audience`,value:t,checked:r||e.to.value===t,onChange:()=>e.to.value=t}),t===`staff`&&G(o,{size:`small`}),G(`span`,{class:`cut`,children:n})]})}
function t2(e,t,n=[]){let r=n.find(t=>nh(e,t))
,[i]=t.files.flatMap((n,r)=>{let i=!t.deleted.includes(r)&&e.model.files?.check(n).error
;return i?`${T(n.name)}: ${z(i)}`:[]})
;return e.trouble.value=r?_c(`macro.blocked`,{step:el(r)}):i??``,e.trouble.value!==``}
async function n2(e,t){if(e.isSending.peek())return;let n=e.written(`all`)
,{steps:r,macro:i}=n
;n.text.value.trimEnd()!==t.text&&(n.text.value=t.text),n.setMacro({steps:r,text:t.text,undo:n.keyOf()?i.undo:function(e,t){let{tags:n,queue:r,inbox:i}=e.facts.value
,a={kind:`agent`,value:i?.assignee??e.agent}
;return t.flatMap(({kind:e,value:t})=>e===(n.includes(t)?`remove`:`add`)?[{kind:e===`add`?`remove`:`add`,value:t}]:e===`queue`&&i?[{kind:e,value:r},a]:e===`agent`&&i?[a]:[])}(e,r)});
let a=t.next?[...r.filter(e=>!th(e)),{kind:t.next,value:``}]:r
;if(t2(e,n,r.length?a:[]))return;let o=!n.isEmpty
,s=o&&t.channel?.kind===`email`
,c=[t.text.trim()||n.content.value||n.choices.value,n.file.value,...n.files]
;if(!((s||c.filter(Boolean).length+(r.length&&a.length)>1)&&await r2(e,t,a)!==null)&&((s&&a.length?await r2(e,t,[]):null)??await i2(e,t,o))){for(let n
 of a)if(ah(e,n,t.after,o),!await o2(e,e.model.thread.outbox.at(-1)?.frame.id??``))return}}
async function r2(e,t,n){let r=e.written(`all`)
;e.isSending.value=!0;
try{if(r.steps.length&&await po().then(()=>t2(e,r,n)))return!1;let i=await t_(e,t,n)
;if(i!==null||!t.channel?.cc)return i;let a={[so]:r.copies(e.facts.value.data).cc.join(`, `)}
;return await o2(e,e.model.thread.post({op:`data`,set:a}))&&null}finally{e.isSending.value=!1
}}
async function i2(e,{channel:t,after:n},r){let[i,a]=[e.written(`all`),mg(e,n)]
,{macro:o,parts:s}=i
,{text:c,...l}=i.message
,u=t?.kind===`email`&&t.cc&&{cc:i.copies(e.facts.value.data).cc}
,d=c.trimStart()&&e.model.send(c,{audience:`all`,after:n,...l,...a,...u})
,[f,p]=gi(()=>[a2(e,i,`all`,a),{...ng(e,e.lastShown),parts:s}])
,m=(await Promise.all([f,o2(e,d)])).every(Boolean)
;return m&&r&&t?.kind===`email`&&ig(e,p),!m&&o.steps.length&&i.setMacro({...o,isDeleted:!0}),m}
async function a2(e,t,n=`all`,r){let[i,a]=n===`all`&&t.file.value?hm(t.file.value):[]
;return i&&(t.file.value=``),await function(e,t){return sh(e,[...oh(e),...t]),lh(e,t)}(e,[...i&&a?[{id:hr(),name:a,size:0,response:i}]:[],...t.takeFiles()].map(e=>({...e,audience:n,guard:r}))),o2(e,``)}
function o2({model:e},t){let n=()=>e.thread.outbox.find(({frame:e})=>e.id===t)
,r=n()
;return new Promise(t=>{let i=S(()=>{e.outbox.value;
let[a,o]=[n(),e.files?.uploads.value??[]]
,s=!a&&!!r&&!r.tried||a?.state===`refused`||o.some(({error:e})=>e)
;!s&&(a||o.length>0)||(queueMicrotask(()=>i()),t(!s))
})
})}
function s2({desk:e,one:t,name:n,channel:r}){let{audience:i,inbox:o,unit:c,service:l,phase:u}=t.facts.value
,d=u!==`open`
,f=d||i!==`all`
,{to:p,isPromoted:h}=(function(e,t){let n=a(!1)
,r=t?`staff`:e.to.value
;return pi(()=>{t&&(e.to.value=`staff`),(t||r===`all`)&&(n.value=t)
},[t,e.to.value]),{to:r,isPromoted:n.value&&!t&&r===`staff`}})(t,f)
,g=p===`staff`
,_=r?.kind===`email`&&!g
,v=!g&&t.isSending.value
,W=v&&!_
,L=T(n)
,x=a(!1)
,S=t.written(p)
,C=W?t.written(`ahead`):S
,{text:w,content:ee,choices:te,file:ne,quote:re,files:ie}=S
,{finder:E,list:D,onKey:ae}=my(t.session,S,{isOn:!g,takesSteps:!0})
,oe=!g&&S.steps.length>0
,se=E.found.value
,ce=os(r)
,O=g?null:ce
,le=r?.templates.length&&!g?()=>t.dialog.value=`template`:void 0
,ue=g?void 0:dh(ee.value,te.value)
,A=t.canPark&&!g&&!O
,fe=!!o&&A
,pe=g&&(o||j(l)?.inbox)
;aa(e=>pe?[``,...av(w.value,e)]:[],c);
let me=pe?ev(c).filter(({agent:t})=>t!==e.agent):[]
,he=function(e,t){let n=a(``)
,r=t.length>0?document.querySelector(`#write`):null
,i=r?.value===e.value?r.selectionStart:e.value.length
,o=n.value===e.value?void 0:ov(e.value.slice(0,i))
,c=o===void 0?[]:s(function(e,t){if(!e.includes(` `))return t;let n=m(e)
;return e.endsWith(` `)&&t.some(({agent:e,nick:t})=>e===n||m(t)===n)?[]:t.filter(({nick:t})=>` ${m(t)}`.includes(` ${n}${e.endsWith(` `)?` `:``}`))}(o,t).map(e=>({...e,value:e.agent,label:e.nick||e.agent})),o).slice(0,ay)
,l=n=>{r&&n&&(r.setRangeText(`${tv(n,t)} `,i-(o?.length??0),i,`end`),e.value=r.value,u.moveTo(0))
}
,u=ct({id:`mentions`,count:c.length,picks:({key:e})=>e===`Enter`||e===`Tab`,onPick:e=>l(c[e]),onDismiss:()=>n.value=e.value})
;return{onKey:e=>c.length>0&&!e.isComposing&&!e.altKey&&u.onKey(e),suggestions:c.length>0&&G(`div`,{id:`mentions`,class:`menu choices`,role:`listbox`,"aria-label":K(`mention.title`),children:c.map((e,t)=>G(`div`,{...u.option(t),children:[G(`bdi`,{children:e.label}),` `,G(`span`,{class:`soft small-text`,children:e.agent})]},e.agent))}),list:u.activeId?{id:`mentions`,row:u.activeId}:void 0}}(w,me)
,ge=rv(w.value,me).map(U).join(`, `)
,M=F(null)
,_e=e=>{M.current=e,document.getElementById(`write`)?.closest(`form`)?.requestSubmit(),M.current=null
}
,et=function(e,t){let[n,r]=[e.draft(`began`),e.written(`all`)]
,{isEmpty:i}=r
;return pi(()=>{n.value=i?``:n.value||String(e.lastShown),t&&r.isEmpty===!!r.options.firstCc&&r.change({firstCc:r.isEmpty?void 0:r.cc(e.facts.value.data)})
}),()=>Math.min(Number(n.value)||1/0,e.lastShown)}(t,r?.kind===`email`)
,tt=B(et,[t.dialog.value])
,nt=F(!1)
,rt=()=>nt.current?document.activeElement===document.body:e.wantsToWrite
;pi(()=>{let e=document.getElementById(`write`)
;rt()&&e?.focus(),nt.current||=!!e
},[_]);
let it=D.activeId?{id:py,row:D.activeId}:he.list
,at=_&&!gp()?J(`email.hint`):de(`write.hint`)
,ot=e=>{if(t.fresh.value=void 0,t.trouble.value=``,x.value=!1,document.getElementById(`write`)?.focus(),!g)return void n2(t,{text:e,channel:r,after:et(),next:M.current});if(t2(t,S))return;w.value=``;
let n=rv(e,me)
;e&&(o||d||n.length>0)?t.model.thread.post({op:`note`,text:e,mentions:n}):e&&t.model.send(e,{audience:p}),ie.length&&a2(t,S,p)
}
,st=e=>{v||(S.removeFile(e),t.trouble.value=``)
}
,lt=e=>{(!v||W)&&C.addFiles(e),document.getElementById(`write`)?.focus()
}
;return G(`div`,{class:`writes`,children:[O&&G(ga,{obstacle:O,onTemplate:le}),t.hasModel&&!se&&!d&&G(cf,{one:t,onSend:g||O?void 0:ot}),se&&G(gy,{found:se,list:D,customer:L,channel:r,hasSteps:!0}),h&&G(`p`,{class:`notice`,role:`alert`,children:K(`write.yours`,{name:L})}),G(sy,{one:t,me:e.agent}),he.suggestions,G(_s,{id:`write`,class:g?`whispers`:``,draft:C.text,onKey:e=>{if(he.onKey(e)||ae(e)||_&&!e.altKey&&!e.ctrlKey&&!e.metaKey)return!0;if(ms(e)&&(O||e.target.closest(`form`)?.reportValidity()===!1))return e.preventDefault(),!0;let t=e.isComposing?void 0:gl(e)?.name
;return!(t===`sendAndPark`&&A)&&!(t===`sendAndComplete`&&fe)?!1:(e.preventDefault(),_e(t===`sendAndPark`?`snooze`:`complete`),!0)},keepsDraft:!0,box:_?(e,n)=>G(pf,{draft:S,hint:at,isSending:v,takesFocus:rt,onKey:e,onInput:n,id:`write`,label:de(`write.label`),channel:t.facts.value.channel,model:t.model,list:it,isReply:!0,onRemove:()=>t.trouble.value=``}):void 0,list:it,disabled:O===`optedOut`,hint:g?K(me.length?`mention.hint`:`write.whisperHint`):at,hasFiles:ie.length>S.deleted.length||oe,onSend:ot,onTyping:n=>{g||e.socket.send({op:`typing`,session:t.session,on:n})
},before:G(V,{children:[G(`div`,{class:`row`,children:[G(`fieldset`,{class:`switch`,children:[G(`legend`,{class:`unseen`,children:K(`write.to`)}),!f&&G(e2,{one:t,to:`all`,label:K(`write.toCustomer`,{name:L})}),G(e2,{one:t,to:`staff`,label:K(`write.toColleagues`),isOnly:f})]}),G(`span`,{class:`grow`}),g&&G(`span`,{class:`small-text soft cut`,children:ge?K(`mention.notifies`,{names:ge}):K(`write.unseen`,{name:L})})]}),!g&&G(ns,{channel:r,data:t.facts.value.data,children:r?.cc&&G(hf,{one:t})}),re.value&&!g&&G(`div`,{class:`row quoting`,children:[G(cs,{model:t.model,seq:Number(re.value)}),G(H,{bare:!0,small:!0,icon:k,iconLabel:J(`quote.drop`),onClick:()=>re.value=``})]})]}),after:G(V,{children:[W&&G(`p`,{class:`soft cut`,children:w.value}),!g&&G(cy,{shown:ee,lines:te,isOpen:x}),!g&&G(_m,{file:ne}),!g&&G(ly,{one:t}),!_&&G(ds,{files:W?[...ie,...C.files]:ie,onRemove:st}),G(dt,{text:t.trouble.value}),r&&!g&&!_&&!O&&G(V,{children:[G(no,{channel:r,text:w.value,content:ue,hasFile:ne.value!==``||ie.length>0}),G(uo,{channel:r,text:w.value,content:ue})]}),G(`div`,{class:`row tools`,children:[!O&&!d&&!_&&G(ec,{model:t.model,onFiles:lt,low:!0}),!g&&!_&&O!==`optedOut`&&G(V,{children:[G(H,{bare:!0,small:!0,icon:on,iconLabel:K(`responses.open`),onClick:()=>{se||(w.value+=w.value?`
/`:`/`),document.getElementById(`write`)?.focus()
}}),G(H,{bare:!0,small:!0,iconLabel:K(`choices.open`),icon:fi,"aria-pressed":x.value,onClick:()=>x.value=!x.value})]}),le&&!O&&G(H,{bare:!0,small:!0,icon:mt,iconLabel:J(`template.title`),onClick:le}),G(`span`,{class:`grow small-text soft cut key-hint`,children:!f&&!A&&!O&&K(g?`write.back`:`write.how`,{key:Y(`whisper`)})}),A&&G(H,{bare:!0,small:!0,class:`send-and-park`,title:Y(`sendAndPark`),onClick:()=>_e(`snooze`),children:G(`span`,{class:`cut`,children:K(`park.send`)})}),fe&&G(H,{bare:!0,small:!0,class:`send-and-park`,title:Y(`sendAndComplete`),onClick:()=>_e(`complete`),children:G(`span`,{class:`cut`,children:K(`finish.send`)})}),G(H,{type:`submit`,primary:!0,small:!0,class:`send`,disabled:O!==null,children:[g?K(`write.whisper`):de(v?`talk.sending`:`write.send`),` `,G(an,{mirror:!0})]})]})]})}),r&&t.dialog.value===`template`&&G(to,{templates:r.templates,onSend:e=>t.model.thread.post({op:`send`,...e,after:tt,...mg(t,tt)}),onClose:()=>t.dialog.value=null})]})}
var c2={transfer:`transfer.go`,conclude:`finish.go`,leave:`more.leave`,close:`more.close`,pull:`assign.me`,accept:`offer.accept`,consult:`invite.go`,end_consult:`colleague.remove`,park:`park.go`,tags:`tags.title`,data:`language.title`}
;function l2(e,{frame:t}){return t.op===`send`?_g(e):t.op===`consult`||t.op===`transfer`?mm(e):z(e)}
function u2(e){let t=c2[e.frame.op]
;return es(e)??(t?K(t):e.frame.op)}
var d2=`conversation-tags`
;function f2({desk:e,one:t,onPerson:n}){let{model:r}=t
,{service:i,queue:a,phase:o,thread:s,audience:c,data:l,wasMentioned:u,isClosed:d,customer:f}=t.facts.value
,p=lo(r)
;{let e=t
,{last:n,customer:r,inbox:i,channel:a}=e.facts.value
,o=(i||a)&&n?.by===r?n.seq:0
;R(()=>{let t=requestAnimationFrame(()=>{let t=document.querySelector(`.sheet .log [data-seq="${o}"]`)
,n=t?.closest(`.roll`)
;!t||!n||e.pinned.peek()||t.clientHeight<n.clientHeight/2||t.getBoundingClientRect().top>=n.getBoundingClientRect().top||(n.dispatchEvent(new Event(`scroll`)),t.scrollIntoView(),n.dispatchEvent(new Event(`scroll`)))
})
;return()=>cancelAnimationFrame(t)},[o])
}let m=o===`open`&&c===`all`
,h=e=>{t.to.value=`all`,t.draft(`quote`).value=String(e),document.getElementById(`write`)?.focus()
}
,{name:g}=t
,_=X(t.facts.value)
,W=_&&t.facts.value.inbox?.reply_due
,L=r.events.value.some(e=>e.by===f&&(e.type===`message`||e.type===`notice`&&e.kind===`file`))
,x=()=>t.dialog.value=null
,S=$.value===`all`&&!e.isActive(t.session)&&b.value.q
,C=[i&&v(i),a&&O(a)].filter((e,t,n)=>e&&n.indexOf(e)===t)
;return G(`section`,{class:`sheet`,"aria-label":K(`sheet.title`,{name:g}),children:[G(ny,{desk:e,one:t,onPerson:n}),G(`div`,{class:`about`,children:[G(ts,{channel:t.facts.value.channel}),p?.kind===`email`&&G(`bdi`,{class:`address cut`,children:rs(p.address)}),l[`system.spam_suspected`]&&G(`b`,{class:`suspected`,title:J(`email.spamWhy`),children:J(`email.spam`)}),sc(l)&&L&&G(`span`,{class:`left-message`,children:K(`sheet.leftMessage`)}),G(`span`,{class:`soft cut`,children:C.join(`, `)}),G(m2,{desk:e,one:t}),G(`span`,{class:`grow`}),W&&G(`span`,{class:`soft`,children:K(`sheet.replyDue`,{due:la(W)})}),!ey(t)&&G(ty,{one:t})]}),S&&G(lp,{one:t,q:S}),s&&G(a_,{one:t,thread:s}),t.past.value?G(ry,{one:t,past:t.past.value}):G(fo,{model:r,describe:o===`reading`?ac:a0,canWrite:m||!!t.facts.value.completing,onQuote:m&&p?.capabilities?.quotes?h:void 0,Below:t.hasModel?uf:void 0,prefersText:!!S,unread:t.fresh.value,pinned:t.pinned.value,through:t.through,children:[G(gc,{model:r}),G(tc,{model:r,explain:l2,describeWrite:u2,onEdit:(e,n)=>t.writeAgain(e,n),actions:e=>G(_2,{one:t,entry:e})}),G(fs,{model:r,explain:z})]}),!t.past.value&&G(df,{desk:e,one:t}),G(e4,{desk:e,one:t}),o!==`open`&&G(h1,{desk:e,one:t}),(o===`open`||u&&!d)&&G(p2,{desk:e,one:t,channel:p}),_&&t.dialog.value===`invite`&&G(of,{one:t,onClose:x}),_&&t.dialog.value===`park`&&G(ep,{one:t,onClose:x}),_&&p&&t.dialog.value===`merge`&&G(ap,{desk:e,one:t,address:p.address,onClose:x}),t.dialog.value===`routing`&&G(op,{session:t.session,name:g,onClose:x})]})}
function p2({desk:e,one:t,channel:n}){let r=(ca(t.facts.value.channel)?.kind??`email`)===`email`
;return n===void 0&&r?G(`p`,{class:`done`,children:Q(`loading`)}):G(s2,{desk:e,one:t,name:t.name,channel:n??null})}
function m2({desk:e,one:t}){let{tags:n,unit:r,phase:i,isClosed:a,completing:o}=t.facts.value
,s=i===`open`||i===`wrap-up`||!!o
;return G(mc,{creates:!0,id:d2,label:K(`tags.title`),addLabel:K(`tags.add`),tags:n,available:c(r),onChange:s?e=>t.request({op:`tags`,...e}):a?n=>en(`POST /v1/sessions/{session}/tags`,{path:{session:t.session},body:{id:hr(),...n}}).then(()=>t.readLateEvents()).catch(t=>e.trouble.value=hi(t)):void 0})}
var h2=[410,413,422]
,g2=[`already_answered`,`unread_messages`]
;function _2({one:e,entry:t}){let{state:n,tried:r,frame:i,refusal:a}=t
;return i.op===`send`?n===`refused`&&!h2.includes(a?.status??0)?G(H,{small:!0,onClick:()=>e.model.resend(t),children:K(g2.includes(a?.code??``)?`pending.anyway`:`pending.again`)}):n!==`sending`||r?null:G(H,{bare:!0,small:!0,onClick:()=>e.writeAgain(e.model.withdraw(t),t),children:K(`pending.back`)}):null}
function e4({desk:e,one:t}){let{closesAt:n,phase:r,here:i,customer:a,email:s,inbox:c,parked:l}=t.facts.value
,u=n?Math.max(0,(Date.parse(n)-Z.value)/1e3):0
;return cn.value?r===`open`?c&&l?G(`p`,{class:`notice quiet`,children:[G(`span`,{class:`grow`,children:K(`done.parked`,{due:la(l.due)})}),G(H,{bare:!0,small:!0,onClick:()=>void e.pull(t.session,c.assignee),children:K(`workbin.resume`)}),G(i0,{desk:e,one:t})]}):ru(t.facts.value)?G(`p`,{class:`notice quiet`,children:[G(`span`,{class:`grow`,children:[G(`b`,{children:[Q(`withBot`),`.`]}),` `,Q(`withBot.hint`)]}),G(H,{bare:!0,small:!0,onClick:()=>void e.pull(t.session,null),children:Q(`takeOver`)})]}):iu(t.facts.value)?G(`p`,{class:`notice overdue`,children:[G(gn,{}),K(`sheet.overdue`,{name:T(t.name)})]}):n?G(`p`,{class:`notice`,children:K(`sheet.closes`,{time:er(u)})}):i.get(a)?.away?G(`p`,{class:`notice quiet`,children:[G(s?re:o,{}),K(s?`sheet.awayEmail`:`sheet.away`,{name:T(t.name),email:T(s?.address??``)})]}):null:null:G(`p`,{class:`notice`,role:`status`,children:[G(ln,{}),G(`span`,{children:[G(`b`,{children:K(`lost.since`,{time:ot(ui.value)})}),` `,K(`lost.writeOn`)]})]})}
function t4(e){let t={name:``,identifiers:[]}
;return io(h.value?.channels,t).length===0?[]:[{group:`others`,label:J(`new.title`),icon:ut,run:()=>e.newMessage.value=t}]}
var n4=[`break`,`lunch`,`after call work`,`training`]
;function r4(e){let t={break:`reason.break`,lunch:`reason.lunch`,"after call work":`reason.after`,training:`reason.training`,no_answer:`reason.noAnswer`}
;return Object.hasOwn(t,e)?K(t[e]):e}
var i4=()=>h.value?.reasons.length?h.value.reasons:n4
;function a4({desk:e,onCommands:t}){let{value:n}=e.own
,{value:r}=e.wanted
,i=n?.state===`ready`
,o=e.socket.state.value===`connected`&&!r
,s=(r??n?.state)===`ready`?K(`own.ready`):K(`own.notReady`)
,c=!i&&n?.reason&&!r?`: ${r4(n.reason)}`:``
,l=pe()?f(e.agent):void 0
,u=l?ei(l):``
,p=!i&&u||`${s}${c}`
,m=a(!1)
,h=a(!1)
;return G(`header`,{children:[G(`span`,{class:`own`,children:[G(H,{id:`ready`,small:!0,"aria-pressed":i,title:K(i?`own.rest`:`own.go`),onClick:()=>{tf(),e.go(i?`not_ready`:`ready`)
},children:[G(`span`,{class:`dot ${i&&o?`on`:``}`}),G(`span`,{class:`cut`,children:o||!n?G(`b`,{children:p}):K(`own.unsure`,{state:p})})]}),G(d,{label:K(`own.menu`),icon:L,children:[G(H,{bare:!0,onClick:()=>void e.go(`ready`),children:K(`own.ready`)}),i4().map(t=>G(H,{bare:!0,onClick:()=>void e.go(`not_ready`,t),children:[K(`own.notReady`),`: `,r4(t)]},t)),l&&G(H,{bare:!0,onClick:()=>m.value=!0,children:u||K(`away.go`)}),G(H,{bare:!0,onClick:()=>h.value=!0,children:K(`own.notifications`)})]})]}),m.value&&G(tp,{agent:e.agent,onClose:()=>m.value=!1}),h.value&&G(mp,{onClose:()=>h.value=!1}),G(`span`,{class:`grow`}),t4(e).map(({label:e,run:t})=>G(H,{bare:!0,small:!0,icon:se,iconLabel:K(`list.compose`),onClick:t},e)),G(H,{bare:!0,small:!0,class:`commands`,icon:ia,onClick:t,children:[G(`span`,{class:`unseen`,children:K(`commands.title`)}),G(`kbd`,{children:Y(`commands`)})]})]})}
function o4({desk:e}){let{state:t,reason:n}=e.own.value??{}
;return t!==`not_ready`||n!==`no_answer`?null:G(`div`,{class:`no-answer`,role:`alert`,children:[G(`p`,{children:K(`own.noAnswer`)}),G(H,{small:!0,disabled:e.wanted.value!==null,onClick:()=>void e.go(`ready`),children:K(`own.go`)})]})}
var s4=()=>document.getElementById(`write`)?.focus()
;function c4(e,t){return[...function(e,t){let{value:n}=e.current
;if(!n)return[];let{phase:r,inbox:i}=n.facts.value
,a=X(n.facts.value)
;return[a&&{group:`here`,label:K(i?`assign.title`:`transfer.long`),icon:dn,key:`transfer`,run:()=>fe(`transfer`)},a&&{group:`here`,label:K(`write.toColleagues`),icon:o,key:`whisper`,run:()=>function(e){let{value:t}=e.current
;t&&(t.to.value=t.to.value===`staff`?`all`:`staff`),s4()
}(e)},(a||r===`wrap-up`)&&{group:`here`,label:K(`finish.long`),icon:he,key:`finish`,run:l4},...(function(e){let{value:t}=e.facts
,n=X(t)&&!t.inbox
,r=(t.phase===`open`||t.phase===`wrap-up`)&&c(t.unit).length>0
,i=n?t.consults.filter(({agent:e})=>e):[]
;return[n&&{label:K(`invite.long`),icon:ci,key:`invite`,run:()=>e.dialog.value=`invite`},e.canPark&&{label:K(`park.long`),icon:fn,key:`park`,run:()=>e.dialog.value=`park`},r&&{label:K(`tags.add`),icon:un,key:`tag`,run:()=>fe(`conversation-tags`)},...i.flatMap(t=>nf(e,t)).map(({label:e,run:t})=>({label:e,run:t,icon:tt}))].filter(e=>e!==!1).map(e=>({...e,group:`here`}))})(n),a&&!!i&&{group:`here`,label:K(`finish.spam`),icon:u,run:()=>n.complete({spam:!0})},a&&!i&&{group:`here`,label:K(`more.close`),icon:k,run:()=>n.close()},r===`open`&&!i&&{group:`here`,label:K(a?`more.leave`:`more.leaveCoaching`),icon:fa,run:()=>n.leave()},{group:`here`,label:K(`person.long`),icon:pn,key:`person`,run:()=>t.showPerson()},r===`done`&&{group:`here`,label:K(`done.close`),icon:k,run:()=>e.close(n.session)}].filter(e=>e!==!1)}(e,t),...function(e,t){let[n]=e.offers.value
,r=n?q(n.nick,n.session):``
;return[n!==void 0&&{group:`self`,label:K(`offer.acceptWhom`,{name:r}),icon:he,key:`accept`,run:()=>e.accept(n)},n!==void 0&&{group:`self`,label:K(`offer.declineWhom`,{name:r}),icon:k,key:`decline`,run:()=>e.decline(n)},{group:`self`,label:K(`own.toggle`),icon:lr,key:`ready`,run:()=>function(e){e.go(e.own.value?.state===`ready`?`not_ready`:`ready`)
}(e)},...i4().map(t=>({group:`self`,label:`${K(`own.notReady`)}: ${r4(t)}`,icon:lr,run:()=>void e.go(`not_ready`,t)})),...Object.keys(_d).filter(e=>e!==ef.value).map(e=>({group:`self`,label:K(`sound.${e}`),icon:st,run:()=>function(e){ef.value=e,gd.set(`loudness`,e),ld(_d[e])
}(e)})),{group:`self`,label:K(`keys.title`),icon:fi,key:`keys`,run:t.showKeys},{group:`self`,label:K(`own.signOut`),icon:an,run:()=>void ni()}].filter(e=>e!==!1)}(e,t),...function(e){let t=t=>()=>{let n=e.lists.near(t)
;n&&e.choose(n)
}
,n=e.held.value.map(t=>{let{last:n}=t.facts.value
,r=n?`, ${n.text.slice(0,60)}`:``
;return{group:`others`,label:`${t.name}${r}`,icon:_n,run:()=>e.choose(t.session)}})
;return[{group:`others`,label:K(`keys.next`),icon:L,key:`next`,run:t(1)},{group:`others`,label:K(`keys.previous`),icon:mn,key:`previous`,run:t(-1)},...n,...e.lists.assigned.value.map(({session:t,nick:n,subject:r})=>({group:`others`,label:[q(n,t),r].filter(Boolean).join(`, `),icon:_n,run:()=>e.choose(t)})),...hp.map(e=>({group:`others`,label:Q(`view.go`,{name:Q(`view.${e}`)}),icon:fi,run:()=>y(_p(e),{step:!0})}))]}(e),...t4(e),...function(e){let t=e.lists.assigned.value.filter(({status:e})=>e===`parked`)
,n=(t,n)=>({session:r,nick:i})=>({group:`others`,label:K(t,{name:q(i,r)}),icon:n,run:()=>void e.pull(r)})
;return[...t.map(n(`workbin.resumeWhom`,fn)),...im(e).map(n(`pull.takeWhom`,lr))]}(e)]}
function l4(){let e=document.getElementById(u1)
;e?.contains(document.activeElement)?p1():e?.checkVisibility()?e.querySelector(`input`)?.focus():fe(d1)
}
function u4({name:e,nth:t},n,r){let i={commands:r.showCommands,write:s4,part:d4}
;if(i[e])return i[e](),!0;if(e===`nth`&&t){let e=n.lists.near(t,!0)
;return e&&n.choose(e),e!==void 0}let a=c4(n,r).find(({key:t})=>t===e)
;return a?.run(),a!==void 0}
function d4(){let e=[document.querySelector(`.line.here`)?`.line.here`:`#ready`,`.roll`,`#write`,`.side button, .side input`].map(e=>document.querySelector(e)).filter(e=>e?.checkVisibility())
;e[(e.findIndex(e=>e?.closest(`aside, .roll, .composer`)?.contains(document.activeElement))+1)%e.length]?.focus()
}
function f4({desk:e}){return e.trouble.value?G(`p`,{class:`toast`,role:`alert`,children:[e.trouble.value,G(H,{bare:!0,small:!0,icon:k,iconLabel:K(`trouble.close`),onClick:()=>e.trouble.value=``})]}):null}
var p4=`bg bn cs da el fa fi he hi hr hu id ko nb ro ru sk sv th uk ur vi`.split(` `)
,m4=(e={})=>e[`customer.language`]!==e[`customer.language_guess`]&&e[`customer.language`]||``
;function h4({one:e}){let{value:t}=e.facts
,n=K(`language.title`)
;if(t.phase!==`open`||t.audience!==`all`)return h0(t)?G(al,{label:n,children:p(h0(t))}):null;let r=m4(t.data)?g0(t):h0(t)
,i=e.model.outbox.value.findLast(({frame:e,state:t})=>e.op===`data`&&t!==`refused`)
,a=i?i.frame.set:t.data
;return G(al,{label:n,children:G(g4,{label:n,none:r?cl(`language.inferred`,{name:p(r)}):cl(`language.unknown`),chosen:m4(a),onChoose:t=>e.request({op:`data`,...t?{set:{[f0]:t},remove:[p0]}:{remove:[f0]}})})})}
function g4({label:e,none:t,chosen:n,onChoose:r}){let i=B(()=>[...new Set([n,...le,...p4])].filter(Boolean).map(e=>({code:e,name:p(e)})).sort((e,t)=>e.name.localeCompare(t.name)),[n,oe.value])
;return G(`select`,{class:`field`,"aria-label":e,value:n,onChange:({currentTarget:e})=>r(e.value),children:[t&&G(`option`,{value:``,children:t}),i.map(({code:e,name:t})=>G(`option`,{value:e,children:t},e))]})}
function _4({one:e}){let{nick:t,contact:n,data:r}=e.facts.value
,{name:i}=e
,a=Object.entries(n).filter(([e,n])=>e!==`name`||n!==t)
;return G(`section`,{class:`contact-section`,children:[G(`div`,{class:`row who`,children:[G(_t,{name:i,class:`big ${uc(i)}`}),G(`div`,{class:`grow`,children:[G(`h2`,{dir:`auto`,children:i}),G(e3,{facts:e.facts.value})]})]}),G(`dl`,{class:`facts`,children:[...a,...Object.entries(r)].map(([e,t])=>G(sl,{name:e,value:t},e))})]})}
function e3({facts:e}){let{identity:t}=e
;return G(`p`,{class:`small-text soft row`,children:[_0(e)?G(hn,{size:`small`,class:`proved`}):G(pn,{size:`small`}),G(`span`,{class:`cut`,children:t?K(`person.proved`,{identity:T(t)}):K(_0(e)?`person.verified`:`person.said`)})]})}
var t3=[n,m0,f0,p0,`system.language`,`system.locale`]
;function n3({desk:e,one:t,children:n}){let{link:r,nick:i,unit:a,contact:o,data:s,phase:c,channel:l,invitedAs:u,isClosed:d,inbox:f}=t.facts.value
,{session:p}=t
,m=t.through!==``
,h=m||!E.value?p:``
,g=n_(t)
,_=E.value||m&&!d&&!g
,v=`${r?.seq} ${f?.assignee} ${c===`reading`}`
,W=rl(r?.contact_id??p,h,v,_)
,L=r?.previous
,{value:x}=W.profile.data
,S=l!==``&&!x&&(!_||!!W.profile.problem.value)
,{data:C}=ti(async()=>S?_a(p):null,`${p} ${S}`)
,w=C.value?.address
,ee=w?[{kind:`channel`,scope:l,value:w,verified:!1}]:[]
,te={name:x?.attributes.name??i,identifiers:x?.identifiers??ee,channel:l}
;return G(ol,{contact:W,conversation:{session:p,name:t.name,unit:a,attributes:o,hidden:[`language`],isOwnStart:g&&!_,revision:JSON.stringify([r?.seq,W.profile.data.value?.version,s])},status:G(e3,{facts:t.facts.value}),actions:G(ao,{recipient:te,onOpen:t=>e.newMessage.value=t}),rareActions:!u&&(c!==`reading`||E.value)&&G(oo,{session:p,name:t.name,isOnChannel:l!==``,revision:d}),sections:n,readOnly:!m&&!E.value,selected:t.past.value?.session,onOpen:n=>{h?t.past.value=n:e.choose(n.session)
},children:[w&&G(sl,{name:`channel`,value:rs(w)}),G(h4,{one:t}),Object.entries(s).map(([e,t])=>!t3.includes(e)&&G(sl,{name:e,value:t},e)),L&&G(al,{label:K(`person.previous`),children:[U(L.agent),`, `,me(L.at)]})]})}
function r3({one:e}){let{here:t,me:n,consults:r}=e.facts.value
,i=[...t.values()].filter(({role:e})=>e!==`flow`)
;if(i.length===0)return null;let a=({role:t,nick:n})=>t===`customer`?q(n,e.session):n??``
;return G(`section`,{children:[G(`h2`,{children:K(`people.title`)}),G(`ul`,{class:`people`,children:[i.map(t=>G(`li`,{class:i3(t)?`unseen-by-customer`:``,children:[G(_t,{name:a(t),highlighted:t.party===n,...t.role===`bot`?{icon:ua}:{}}),G(`span`,{class:`grow cut`,dir:`auto`,children:t.party===n?K(`people.you`):a(t)}),G(`span`,{class:`small-text soft`,children:function(e,t){if(e.away)return K(`people.away`);if(t.model.typists.value.has(e.party))return K(`people.writes`);let n=t.facts.value.consults.find(({agent:t})=>t===e.agent)
;return n?K(`people.${n.mode}`):e.audience===`supervisors`?K(`people.watches`):i3(e)?K(`people.coaches`):e.role===`customer`?pc(t.model):e.party===t.facts.value.me?K(`people.youAnswer`):K(e.role===`bot`?`people.bot`:`people.answers`)}(t,e)}),X(e.facts.value)&&r.filter(({agent:e})=>e===t.agent).map(t=>G(rf,{one:e,consult:t},t.consult))]},t.party)),r.filter(({agent:e})=>!e).map(t=>G(af,{one:e,consult:t},`invitation ${t.consult}`))]})]})}
var i3=({audience:e=`all`})=>e!==`all`
;function a3({desk:e,one:t,isOpen:n,onClose:r}){let{phase:i,isClosed:a,service:o,audience:s}=t.facts.value
;return G(`aside`,{tabIndex:0,class:`side ${n?`open`:``}`,"aria-label":K(`person.title`),children:[G(H,{bare:!0,small:!0,class:`fold`,icon:k,iconLabel:K(`person.close`),onClick:r}),i!==`taking`&&o?G(n3,{desk:e,one:t,children:i===`open`&&s===`all`&&!!h.value?.actions?.length&&G(ff,{one:t},t.session)}):G(_4,{one:t}),i===`open`&&j(o)?.assist&&G(sf,{one:t}),!a&&G(r3,{one:t}),(!e.isActive(t.session)||$.value===`all`)&&!e.only&&G(up,{one:t})]})}
var o3=()=>new URLSearchParams(location.hash.slice(1)).get(`session`)?.trim().toLowerCase()||null
,s3=D(o3())
;addEventListener(`hashchange`,()=>s3.value=o3());
function c3({desk:e,session:t}){R(()=>ht(()=>e.socket.lastReceivedAt),[e]);
let n=a(!1)
,{value:r}=e.current
,i=e.offers.value.find(e=>e.session===t)
;return G(`div`,{class:`staff desk embedded`,children:[G(`main`,{children:[r&&!i?G(`div`,{class:`panel`,"data-phase":r.facts.value.phase,"data-session":t,children:[G(f2,{desk:e,one:r,onPerson:()=>n.value=!n.value}),G(a3,{desk:e,one:r,isOpen:n.value,onClose:()=>n.value=!1})]}):G(`section`,{class:`sheet wide`,"aria-label":K(`empty.title`),children:G(`div`,{class:`empty`,children:i?G(`ul`,{"aria-label":K(`offer.title`),children:G(tu,{offer:i,rings:!0,onAccept:()=>e.accept(i),onDecline:()=>e.decline(i)})}):G(`p`,{role:`status`,children:K(`embedded.notYours`)})})}),G(f4,{desk:e})]}),e.newMessage.value&&G(mf,{desk:e,recipient:e.newMessage.value}),G(`footer`,{class:`status ${cn.value?``:`lost`}`,children:[G(`h1`,{class:`unseen`,children:`Holdfast`}),G(`span`,{class:`grow`}),G(ft,{state:e.socket.state.value})]})]})}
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
;i<t.pages;i+=1){let i=await N(`GET /v1/inbox`,{query:{...e,...r,cursor:n.cursor,limit:50}})
;if(n.entries.push(...i.entries.map(e=>e.status===`waiting`?{...e,seq:0}:e)),n.partial||=i.partial,n.cursor=i.cursor??``,!n.cursor)break;t.notBefore=Math.max(t.notBefore,Date.now())+_3
}return{...n,entries:e1(n.entries)}}
var n6=class extends ii{constructor(e){let t={pages:h3,notBefore:0}
;super(()=>(t.notBefore=0,Promise.all(e.map(e=>t6(e,t))))),this.entries=P(()=>this.data.value?.flatMap(({entries:e})=>e)??[]),this.hasMore=P(()=>!!this.data.value?.some(({cursor:e})=>e)),this.scan=t
}
async readMore(e=!1){this.hasMore.peek()&&(this.scan.pages=Math.max(this.scan.pages+h3,e?g3:0),await this.load())
}
}
,r6=[`waiting`,`answered`,`filing`,`finished`]
;function i6({phase:e,since:t}){return e===`done`?`finished`:e===`wrap-up`?`filing`:t||e===`taking`?`waiting`:`answered`}
var a6={waiting:(e,t)=>o6(e.since??`~`,t.since??`~`),answered:(e,t)=>o6(t.last?.at??``,e.last?.at??``),filing:(e,t)=>o6(e.last?.at??``,t.last?.at??``),finished:(e,t)=>o6(t.doneAt,e.doneAt)}
,o6=(e,t)=>e<t?-1:+(e>t)
;function s6({desk:e,one:t,brief:n}){let{last:r,since:i,phase:a,customer:o,invitedAs:s,channel:c}=t.facts.value
,{value:l}=t.unread
,{name:u}=t
,d=t.model.typists.value.has(o)
,f=r?.by===t.facts.value.customer
,p=B(()=>r?f?lc(r):us(r.text):``,[r,f])
,m=e.chosen.value===t.session||a===`done`?``:t.unsent
,h=m||(d?K(`line.writes`):a===`taking`?K(`line.taking`):p)
,g=G(`span`,{class:`last cut ${d?`writes`:``}`,dir:`auto`,children:[m&&G(`b`,{class:`draft`,children:[K(`line.draft`),` `]}),h]})
,_=iu(t.facts.value)
;return G(i1,{desk:e,session:t.session,name:u,channel:c,class:`${n?`brief`:``} ${l?`unread`:``}`,wait:i&&!n?{since:i,isOverdue:_}:null,time:r&&la(r.at),badges:G(V,{children:[l>0&&G(`span`,{class:`count`,children:[l,G(`span`,{class:`unseen`,children:[` `,K(`line.unread`,{count:l})]})]}),G(ts,{channel:c,bare:!0}),_&&G(`span`,{class:`overdue`,children:K(`line.overdue`)}),s&&G(`span`,{class:`invited ${s}`,children:K(`invite.${s}`)}),n&&g]}),children:!n&&g})}
function c6({title:e,class:t,action:n,children:r,count:i=r.length}){return r.length===0?null:G(`section`,{class:t,"aria-label":e,children:[G(`h2`,{children:[G(`b`,{children:e}),` `,i]}),n,G(`ul`,{children:r})]})}
var l6=[`waiting`,`answered`,`filing`]
,u6=8e3
,d6=(e,t)=>t.flatMap(t=>e.conversations.value.get(t)??[])
;function f6({session:e,name:t,facts:n}){let{service:r,queue:i,channel:a,assigned:o,tags:s,overdue:c,phase:l}=n.value
,u=l===`done`?`closed`:l===`wrap-up`?`wrap_up`:`active`
;return{...o_,session:e,nick:t,service:r,queue:i,status:u,channel:a||null,agent:o||null,tags:[...s],overdue:!!c}}
function p6({desk:e,part:t,chats:n}){return G(c6,{class:t,title:K(`list.${t}`),children:n.map(n=>G(s6,{desk:e,one:n,brief:t!==`waiting`},n.session))})}
function m6({desk:e,calm:{order:t,handlers:n}}){let r=l6.flatMap(n=>d6(e,t[n])).map(f6)
;return pi(()=>{e.lists.liveRows.value=r
}),G(`div`,{class:`live-chats`,...n,children:l6.map(n=>G(p6,{desk:e,part:n,chats:d6(e,t[n])},n))})}
var h6=t(async()=>(await M(async()=>{let{default:e}=await import(`./review-Review.js`)
;return{default:e}},__vite__mapDeps([45,1,2,46]),import.meta.url)).default)
,g6=200
;function _6(e,{agent:t=``,queue:n=``}){let r=t&&pe()?[{view:`parked`,agent:t}]:[]
;return{mine:[{view:e,agent:t}],team:[{view:`waiting`,queue:n},{view:`unattended`,queue:n},...r],open:[{view:e,agent:t,queue:n},...r],snoozed:[{view:`parked`,agent:t}],follow_up:[{view:e}]}[e]}
function eb({desk:e,view:t,calm:{order:n,handlers:r}}){let{value:i}=b
,o=t===`mine`&&(i.agent??e.agent)===e.agent
,s=function(e,t,n){let r=_6(t,b.value)
,i=B(()=>n?e.lists.mine:new n6(r),[JSON.stringify(r)])
,a=ha(()=>am(e)[t]).value
,o=()=>n||e.bulk.selected.peek().length>0||Date.now()<i.scan.notBefore||void i.load()
;return R(()=>(e.lists.readRest=()=>i.readMore(!0),i.load(),n?void 0:()=>i.cancel()),[i,n||e.lists.revision.value]),R(()=>{let e=t===`follow_up`||!a||i.entries.peek().length===0
;i.data.peek()&&(p3()||e&&!document.hidden)&&o()
},[a]),R(()=>m3(o,l3),[i]),i}(e,t,o)
,c=function(e){let t=F(void 0)
,{value:n}=e.lists.assigned
;return t.current=[...n,t.current].find(t=>t?.mentioned&&t.session===e.chosen.value),t.current?[t.current,...n]:n}(e)
,l=a(o?g6:50)
,u=e=>function(e,t){let{nick:n,subject:r,preview:i,queue:a,service:o}=e
,s=t1(e)
,c=e.agent??e.workbin?.match(/^agent:(.*)/)?.[1]
,l=t.state===`late`&&e.status===`waiting`&&ea(e.at).heat===`hot`
,u=t.state===`overdue`&&e.overdue
,d=l||u?t.state:e.status
,f={tag:s.find(e=>e===t.tag),state:d,queue:a,service:o,agent:c,channel:e.channel??`web`,unit:j(o)?.unit}
,p=[n,r,i?.text,a&&O(a),c&&U(c),...s.map(rt)]
,h=m(t.text??``).split(/\s+/)
;return m_.every(e=>!t[e]||t[e]===f[e])&&h.every(e=>m(p.join(` `)).includes(e))}(e,i)
,d=t===`open`&&E.value?e.board.value:null
,f=d?f_(d).filter(u):[]
,p=d&&i.tag?f_(d).length:0
,h=[...f,...o?c:s.entries.value]
,g=l6.flatMap(e=>n[e])
,_=function(e,t){let n=e=>Date.parse(u_(e)??e.inbox?.last_activity??``)||0
,r=e1(e).sort((e,t)=>n1(t)-n1(e)||n(e)-n(t))
;return __.map(e=>[e,r.filter(n=>function(e,t){return t&&e.mentioned?`mentions`:e.status===`open`?u_(e)?`waiting`:e.inbox?.with_bot?`bot`:`answered`:e.status===`parked`?t&&e.unread?`waiting`:`snoozed`:e.status===`follow_up`?`follow_up`:e.status===`waiting`?`queued`:`live`}(n,t)===e)]).filter(([,e])=>e.length>0)}(function(e,t){let n=F(t)
,r=[...t]
,i=new Set(e.bulk.selected.value)
;for(let{session:e}
of t)i.delete(e);
return n.current.forEach((t,n)=>{i.delete(t.session)&&!e.isActive(t.session)&&r.splice(n,0,t)
}),r.push(...e.bulk.restored.filter(({session:e})=>i.has(e))),n.current=r,r}(e,h).filter(e=>u(e)&&!g.includes(e.session)),o)
,v=_.flatMap(([,e])=>e)
,W=d6(e,o?n.finished:[]).filter(e=>u(f6(e))&&!v.some(({session:t})=>t===e.session))
,L=[...v,...W.map(f6)]
;pi(()=>{e.lists.viewRows.value=L
});
let x=(o||!!d)&&d6(e,g).some(e=>u(f6(e)))
,S=_.some(([,e])=>e.length>l.value)
,C=S||s.hasMore.value
,w=()=>{l.value+=50,S||s.readMore()
}
,ee=({session:t},n)=>n<l.value||t===e.chosen.value
;return G(`div`,{class:`scroll`,...r,children:[_.map(([t,n])=>G(c6,{class:`entries`,title:Q(`group.${t}`),count:n.length,action:G(tb,{desk:e,group:t,groups:new Map(_)}),children:n.filter(ee).map(t=>G(l1,{desk:e,entry:t},t.session))},t)),C&&G(H,{bare:!0,small:!0,class:`more`,onClick:w,children:Q(`more`)}),G(p6,{desk:e,part:`finished`,chats:W}),G(nb,{listing:s,view:t,isEmpty:L.length===0&&!C&&!x,omitted:d?d.more.waiting+d.more.open+p:0}),t===`follow_up`&&G(h6,{})]})}
function tb({desk:e,group:t,groups:n}){let r=n.get(t)??[]
,i=t===`queued`&&r.some(c_)&&n.get(`waiting`)
,a=t=>()=>{let n=t.map(({session:e})=>e)
;e.bulk.select(n,!0)
}
,o=Q(`select.group.label`,{group:Q(`group.${t}`)})
;return G(`div`,{class:`select-group`,children:[i&&G(H,{bare:!0,small:!0,onClick:a([...r,...i]),children:Q(`select.waiting`)}),r.length>1&&G(H,{bare:!0,small:!0,"aria-label":o,onClick:a(r),children:Q(`select.group`)})]})}
function nb({listing:e,view:t,isEmpty:n,omitted:r}){let[i,a]=[e.data.value,e.problem.value]
;if(a)return G(dt,{text:x()?hi(a):``});let o=[n&&Q(i?g_(b.value)?`empty.filtered`:`empty.${t}`:`loading`),e.hasMore.value&&Q(`checked`,{count:e.entries.value.length}),i?.some(({partial:e})=>e)&&Q(`partial`),r>0&&Q(`omitted`,{count:r})]
;return G(`p`,{class:`remarks`,"aria-live":`polite`,children:o.filter(Boolean).join(` `)})}
var rb=[`late`,`overdue`,`waiting`,`active`,`wrap_up`,`open`]
;function ib(){let[e,t]=[b.value,function(){let{queues:e=[],services:t=[],channels:n=[],agents:r=[],units:i=[]}=h.value??{}
,a=$.value!==`mine`||E.value
;return{state:rb.map(e=>({value:e,label:Q(`status.${e}`,{time:ne(na.value)})})),queue:e.map(({queue:e})=>({value:e,label:O(e)})),service:t.map(({service:e})=>({value:e,label:v(e)})),channel:[{value:`web`,label:Q(`filter.web`)},...n.map(({channel:e})=>({value:e,label:lt(e)}))],agent:a?r.map(e=>({value:e.agent,label:_i(e)})):[],unit:i.map(({unit:e,title:t})=>({value:e,label:t||e})),tag:c().map(e=>({value:e,label:rt(e)}))}}()]
,n=e.text??``
,r=()=>y({..._p(`all`),q:n.trim()},{step:!0})
;return G(V,{children:[G(`div`,{class:`find`,role:`search`,children:[G(ia,{}),G(`input`,{type:`search`,dir:`auto`,"aria-label":Q(`search`),placeholder:Q(`search`),value:n,onInput:({currentTarget:e})=>y({text:e.value}),onKeyDown:e=>e.key===`Enter`&&!e.isComposing&&r()}),G(d,{label:Q(`filter`),icon:sn,class:`bare`,form:!0,lazy:!0,children:G(`form`,{children:m_.filter(e=>t[e].length>(e===`tag`?0:1)).map(n=>n===`agent`&&oi.value?G(si,{label:Q(`filter.agent`),choices:t.agent,chosen:U(e[n]??``),onChange:e=>y({agent:e})},n):G(pa,{label:Q(`filter.${n}`),emptyLabel:Q(`filter.any`),choices:t[n],value:e[n]??``,onChange:({currentTarget:e})=>y({[n]:e.value})},n))})})]}),G(`div`,{class:`chips`,children:[m_.filter(t=>e[t]).map(n=>{let r=t[n].find(({value:t})=>t===e[n])?.label??(n===`agent`?U:String)(e[n]??``)
;return G(`button`,{type:`button`,class:`chip`,"aria-label":Q(`filter.remove`,{label:r}),onClick:()=>y({[n]:``}),children:[r,G(k,{size:`small`})]},n)}),m_.some(t=>e[t])&&G(pp,{}),n!==``&&G(H,{small:!0,icon:ia,onClick:r,children:Q(`search.all`)})]})]})}
function ab({desk:e,onCommands:t}){let n=$.value===`contacts`?`mine`:$.value
;pi(()=>e.bulk.clear(),[n]);
let{value:r}=e.offers
,i=function(e){let t=a(!1)
,n=F(e.order.peek())
,r=F(void 0)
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
;return G(`aside`,{class:`lines`,"aria-label":K(`list.title`),children:[G(`h1`,{class:`unseen`,children:K(`list.title`)}),G(a4,{desk:e,onCommands:t}),G(`p`,{class:`unseen`,role:`alert`,children:r[0]&&eu(r[0],`notify.offer`)}),G(ob,{desk:e}),G(om,{desk:e}),G(o4,{desk:e}),G(sb,{desk:e}),G(`ul`,{class:`offers`,"aria-label":K(`offer.title`),children:r.map((t,n)=>G(tu,{offer:t,rings:n===0,onAccept:()=>e.accept(t),onDecline:()=>e.decline(t)},t.reservation))}),G(m6,{desk:e,calm:i}),n===`all`?G(sp,{desk:e}):G(V,{children:[G(ib,{}),G(eb,{desk:e,view:n,calm:i},n)]}),G(np,{desk:e})]})}
function ob({desk:e}){let t=[...e.held.value.filter(({facts:e})=>iu(e.value)).map(({name:e})=>K(`sheet.overdue`,{name:T(e)})),...e.lists.unread.value.map(({nick:e,session:t})=>K(`notify.reply`,{name:T(q(e,t))}))]
;return G(`p`,{class:`unseen`,"aria-live":`assertive`,children:t.join(` `)})}
function sb({desk:e}){let t=({model:e})=>e.outbox.value.some(({state:e,frame:t})=>e===`refused`&&t.kind!==`read`)||e.files?.uploads.value.some(({error:e})=>e)
,n=[...e.conversations.value.values()].filter(n=>!n.isHeld&&n!==e.current.value&&t(n))
;return G(`div`,{class:`rejected`,"aria-live":`assertive`,children:n.map(({session:t,name:n})=>G(H,{small:!0,icon:gn,onClick:()=>e.choose(t),children:G(`span`,{class:`cut`,children:K(`list.rejected`,{name:T(n)})})},t))})}
var cb=2
,lb=({frame:e})=>e.op===`send`||e.op===`note`
;function ub({desk:e}){let{value:t}=e.own
,n=t?.load??0
,r=t?.work?.map(({work:e,weight:t})=>`${T(e)} (${t})`).join(`, `)
,i=[...e.conversations.value.values()].reduce((e,{model:t})=>e+t.outbox.value.filter(lb).length,0)
,a=[...e.board.value?.queues??[]].sort((e,t)=>t.waiting-e.waiting).slice(0,cb)
;return G(V,{children:[t&&G(`span`,{children:[G(`b`,{children:n}),` `,K(n===t.busy?`status.room`:`status.load`,{capacity:t.capacity??0})]}),r&&G(`span`,{class:`cut`,children:K(`status.external`,{names:r})}),a.map(({queue:e,waiting:t,longest_since:n})=>G(`span`,{children:[O(e),`:`,` `,t?K(`status.line`,{count:t,time:n?er(et(n)):``}):K(`status.nobody`)]},e)),!cn.value&&G(V,{children:[i>0&&G(`span`,{children:K(`status.unsent`,{count:i})}),G(`button`,{type:`button`,class:`keys`,onClick:()=>e.socket.probe(),children:K(`status.try`)})]}),od.value&&ef.value!==`off`&&G(`span`,{class:`mute`,children:K(`status.mute`)})]})}
function db({desk:e}){let t=e.own.value?.state===`ready`
,n=e.lists.listed.value.length>0||Object.values(am(e)).some(Boolean)
,r=e.board.value?.queues.reduce((e,{waiting:t})=>e+t,0)
,[i]=e.offers.value
;return i?G(`section`,{class:`sheet wide`,"aria-label":K(`empty.title`),children:G(`div`,{class:`empty`,children:[G(pb,{}),G(`h2`,{children:eu(i,`title.offer`)}),G(`p`,{children:K(`empty.offer`,{key:Y(`accept`)})})]})}):G(`section`,{class:`sheet wide`,"aria-label":K(`empty.title`),children:G(`div`,{class:`empty`,children:[G(pb,{}),G(`h2`,{children:r?K(`empty.queued`,{count:r}):K(n||r===void 0?`empty.some`:`empty.nobody`)}),G(`p`,{children:K(t?`empty.ready`:`empty.notReady`)}),!t&&e.own.value&&G(H,{primary:!0,onClick:()=>{tf(),e.go(`ready`)
},children:K(`own.go`)})]})})}
function fb({desk:e,session:t}){let{value:n}=e.visits.reading
,r=n?.problem.value
,i=e.lists.entryOf(t)
,a=i?.readable===!1
,o=r?.code===`session_erased`?`erased`:`gone`
,s=i?q(i.nick,t):Q(`conversation`)
;return G(`section`,{class:`sheet wide`,"aria-label":s,children:[G(`header`,{children:[G(_v,{desk:e}),G(`h2`,{class:`cut`,dir:`auto`,children:s})]}),G(`div`,{class:`empty`,children:[G(`p`,{role:`status`,children:Q(a?`unreadable`:r||!n?o:`loading`)}),a&&G(H,{primary:!0,disabled:e.pulling.value.has(t),onClick:()=>void e.pull(t),children:Q(`take`)})]})]})}
var pb=()=>G(`svg`,{class:`kelp`,viewBox:`0 0 320 190`,width:`320`,height:`190`,"aria-hidden":`true`,children:[G(`path`,{class:`sea`,d:`M20 20c20 0 20 5 40 5s20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5`}),G(`path`,{class:`leaf`,d:`M159 121Q154 110 142 105Q148 117 159 121zM161 109Q172 109 182 98Q168 99 161 109zM163 96Q158 85 145 79Q151 92 163 96zM165 82Q177 81 186 70Q172 72 165 82zM165 67Q159 57 146 53Q154 65 165 67zM164 51Q175 48 182 35Q169 40 164 51zM161 33Q163 22 155 11Q154 25 161 33zM135 127Q126 122 116 127Q126 132 135 127zM125 111Q133 105 134 93Q125 100 125 111zM118 93Q111 85 99 85Q107 94 118 93zM115 73Q126 72 131 61Q120 64 115 73zM117 53Q124 45 121 34Q114 43 117 53zM186 128Q188 119 180 110Q178 122 186 128zM194 114Q204 117 214 109Q202 107 194 114zM199 97Q196 87 185 82Q189 94 199 97zM201 79Q211 78 216 67Q205 70 201 79zM198 60Q202 51 195 42Q192 53 198 60z`}),G(`path`,{class:`rock`,d:`M108 186c-3-15 18-26 50-26 34 0 57 10 54 26z`}),G(`path`,{class:`stem`,d:`M160 150C150 118 176 86 160 30M160 150C128 128 108 92 118 50M160 150C196 130 206 96 198 58`}),G(`path`,{class:`stem`,d:`M160 150C156 160 136 156 126 172M160 150C160 162 148 162 145 178M160 150C164 160 184 156 194 172M160 150C160 162 172 162 175 178M160 150C161 162 159 168 160 180`})]})
,mb=5e3
,hb=D(!1)
,gb=P(()=>!oi.value||hb.value||$.value===`open`||$.value===`all`)
;function _b(e){e.state.peek()===`connected`&&e.send({op:`follow`,what:`board`,parts:gb.peek()?[`queues`,`waiting`,`open`]:[`queues`]})
}
var e8
;async function t8(){let{services:e,revision:t}=h.peek()??{}
;if(!e?.some(mr)||t&&t===e8)return;let n=await N(`GET /v1/workbins`,{query:oi.peek()?{agents:`none`}:{}}).catch(()=>null)
;n&&([i.value,e8]=[n.workbins,t])
}
async function n8({socket:e,lists:t,board:n}){let r=oi.peek()&&n.peek()!==null
;r&&(_b(e),await gr(Math.random()*mb),e.state.peek()!==`connected`)||(await po(),r||_b(e),await t8(),t.refresh(r?[0]:void 0))
}
var r8=class extends Error{}
;function i8(e){let{code:t}=e
;return t===`unread_messages`?Q(`failed.unread`):t===`not_assigned`||t===`not_in_session`?Q(`failed.notYours`):t===`session_closed`||t===`session_stopped`?Q(`failed.ended`):t===`no_target`?Q(`failed.target`):z(e)}
var a8=e=>e instanceof r8?e.message:hi(e,i8)
,o8=4
,s8=class{constructor(e){this.selected=D([]),this.results=D([]),this.total=D(0),this.restored=[],this.startedAt=0,this.running=Promise.resolve(),this.seen=new Map,this.rows=e
}
get isRunning(){return this.results.value.length<this.total.value}
clear(){this.restored=[],this.selected.value=[],this.isRunning||(this.total.value=0)
}
select(e,t){let[n,r]=[new Set(e),new Set(this.selected.value)]
,i=sr.now()
;r.size===0&&(this.startedAt=i,this.seen.clear());
for(let{session:e,seq:t}
of this.rows())n.has(e)&&!r.has(e)&&this.seen.set(e,{at:i,seq:t});
let a=this.selected.value.filter(e=>!n.has(e))
;this.selected.value=t?[...a,...e]:a
}
restore(e){this.restored=e,this.selected.value=e.map(({session:e})=>e)
}
asSelected(e){return{...e,seq:this.seen.get(e.session)?.seq||e.seq}}
selectedAt({session:e}){return this.seen.get(e)?.at??this.startedAt}
run(e,t,n=1){this.results.value=[],this.total.value=e.length;
let r=e.map(e=>[this.asSelected(e),this.selectedAt(e)]).values()
;return this.seen.clear(),this.startedAt=sr.now(),this.running=Promise.all(Array.from({length:n},()=>this.runEach(r,t))),this.running}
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
,a=()=>{r()?e.trouble.value=K(`finish.fileFailed`):t()
}
;if(!w(i)){w(a);
return}let o=K(`finish.uploading`)
;e.trouble.value=o,e.awaitsUploads.value=!0;
let s=S(()=>{i()||queueMicrotask(()=>{s(),e.awaitsUploads.value&&(e.awaitsUploads.value=!1,[o,``].includes(e.trouble.value)&&(e.trouble.value=``,a()))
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
,m8=e=>N(`GET /v1/sessions/{session}`,{path:{session:e}})
,h8=[`data`,`delivery_target_added`,`delivery_target_removed`]
,g8=[`inbox_changed`,`completing`,`completion_canceled`,`closed`,`parked`,`tags_changed`,`transferred`]
,_8=class{constructor(e,t,n){this.fresh=D(void 0),this.past=D(null),this.dialog=D(null),this.trouble=D(``),this.isSending=D(!1),this.awaitsUploads=D(!1),this.pinned=D(0),this.reportedSeen=0,this.canSnoozeLive=D(!1),this.seen=D(0),this.next=nu,this.session=e,this.store=t.store,this.agent=t.agent,this.source=D(n),this.to=D(this.draft(`to`).value?`staff`:`all`),this.to.subscribe(e=>this.draft(`to`).value=e===`staff`?e:``),this.desk=t;
let r=sr.now()
,i=()=>n!==`record`&&!this.next.inbox&&!this.next.isClosed
,a=new p8(async()=>{let n=i()&&(t.conversations?.peek().has(e)??!0)?await(t.readStatus??m8)(e):{}
;return this.canSnoozeLive.value=!!n.can_snooze,n.waiting_since??null})
,o=o=>{n!==`record`&&Date.parse(o.at)>=r&&(g8.includes(o.type)&&t.lists?.refresh(),this.next.phase===`open`||this.next.phase===`wrap-up`)&&(this.source.value=`own`),o.type===`linked`&&o.relation===`merged_from`&&function(e,t,n){for(let r
 of[`all`,`staff`]){let[i,a]=[new tg(e.store,`session.${t}.draft`,r),e.written(r)]
;if(!i.parts.some(Boolean))continue;let o=_h(a.cc(n),i.cc({}))
;i.quote.value=``,a.restore(i.parts),r===`all`&&a.change({cc:o}),i.clear()
}}(this,o.linked_session,this.next.data),o.type===`created`&&o.reopens&&n!==`record`&&function(e,t){let n=`session.${t}.draft`
,r=t=>e.store.get(`${n}.${t}`)
;if(!(r(`all`)||r(`files.all`))||r(`attempt`))return;let i=new tg(e.store,n)
;i.quote.value=``,e.written(`all`).restore(i.parts),i.clear()
}(this,o.reopens),ee(o)&&t.rechecks?.soon(e);
let s=o.type===`message_redacted`&&o.field?this.model.eventList:[o]
;this.next=s.reduce((e,n)=>function(e,t,n){switch(t.type){case`created`:{let{service:e,channel:r=``,contact:i={},data:a={},identity:o=``,unit:s=``,thread:c=``}=t
,l=(t.by_staff??a[`system.started_by`])===n
;return{...nu,service:e,channel:r,unit:s,thread:c,contact:i,data:a,identity:o,isOwnStart:l}}case`joined`:return du(e,t.party,n);case`left`:return fu(e,t,n);case`away`:case`back`:return{...e,here:gu(e.here,t.party,{away:t.type===`away`})};case`message`:return pu(e,t);case`notice`:return hu(e,t);case`attachment_pending`:return pu(e,{...t,type:`message`,text:t.name??``});case`message_edited`:return su(e,t.of,t.text,t.seq);case`message_deleted`:return su(e,t.of,``);case`message_redacted`:return t.field?e:cu(e,t);case`reaction`:return t.emoji?{...e,last:{seq:t.seq,text:t.emoji,at:t.at,by:t.by??0}}:e;case`data`:return{...e,data:_u(e.data,t.set,t.removed)};case`delivery_target_added`:return t.kind===`email`?{...e,email:{target:t.target,address:t.address??``}}:e;case`delivery_target_removed`:return t.target===e.email?.target?{...e,email:null}:e;case`note`:return t.mentions?.includes(n)?{...e,mention:t.seq,wasMentioned:!0}:e;case`transferred`:return e.inbox&&`step`in t.to?ou({...e,inbox:null,parked:null},t.at):e;case`idle_alert`:return{...e,closesAt:t.closes_at};case`queued`:return{...e,queue:t.queue};case`assigned`:return lu(e,t,n);case`disposition`:return{...e,disposition:t.code};case`closed`:{let t=e.phase===`open`?`wrap-up`:e.phase
;return{...e,isClosed:!0,phase:t,since:null,closesAt:null,parked:null,overdue:null,completing:null}}case`concluded`:{let r=t.agent===e.assigned?{...e,assigned:``}:e
;return t.agent===n?ou(r,t.at):r}case`stopped`:return ou(e,t.at);case`identified`:case`consult_requested`:case`consult_offered`:case`consult_offer_ended`:case`consult_accepted`:case`consult_ended`:case`parked`:case`unparked`:case`inbox_changed`:case`seen`:case`completing`:case`completion_canceled`:case`linked`:case`rule_applied`:case`action`:case`tags_changed`:case`follow_up_resolved`:case`reply_deadline_missed`:return uu(e,t,n);default:return t.type,e}}(e,n,t.agent),this.next),i()&&((o.type===`notice`?o.kind===`file`||o.kind===`url`:f8.includes(o.type))||h8.includes(o.type))&&a.refresh()
}
;this.model=n===`record`?ic(e,{onEvent:o}):t.socket.open(e,{serverStarts:n===`assigned`,onEvent:o});
let s=P(()=>this.model.events.value.length?this.next:nu)
;this.facts=P(()=>n===`record`?{...s.value,phase:`reading`,isClosed:!0}:function(e,t){if(e.invitedAs===`consult`)return e;let n=e.inbox?e.inbox.waiting_since??null:t
;return{...e,since:e.isClosed||e.parked||!au(e)?null:n}}(function(e,t){return e.inbox?{...e,phase:e.isClosed||e.completing?`done`:`open`,audience:`all`,invitedAs:null}:t&&(e.phase===`taking`||e.phase===`done`)?{...e,phase:`reading`}:e}(s.value,this.source.value===`visit`),a.since.value)),S(()=>{if(this.facts.value.phase===`done`)for(let e
 of[`finish`,`result`,`park`])this.draft(e).value=``
}),P(()=>!!this.facts.value.inbox&&this.facts.value.mention).subscribe(e=>{e&&!this.draft(`all`).peek()&&(this.to.value=`staff`)
}),function(e){e.draft(`attempt`).value&&e.written(`all`).keyOf()&&(e.trouble.value=J(`unconfirmed`)),lh(e,oh(e));
for(let t
 of[e.model.events,e.isSending])t.subscribe(()=>og(e));
S(()=>function(e){let t=e.written(`ahead`)
;if(!t.parts.some(Boolean)||e.isSending.value)return;let n=e.written(`all`)
;n.keyOf()||n.append(t)
}(e))
}(this),this.unread=P(()=>this.news().length)
}
get name(){let{nick:e,contact:t}=this.facts.value
;return q(oc(e)||t.name,this.session)}
get isHeld(){let{inbox:e,phase:t}=this.facts.value
;return!e&&t!==`reading`}
get through(){let{value:e}=this.facts
;return au(e)&&(!e.inbox||e.inbox.assignee===this.agent)?this.session:``}
get hasPendingWrites(){return this.isSending.value||this.draft(`sent`).value||this.draft(`uploads`).value?!0:this.model.outbox.value.some(({frame:e})=>e.kind!==`read`)||!!this.model.files?.uploads.value.length}
draft(e){return or(this.store,`session.${this.session}.draft.${e}`)}
written(e){return new tg(this.store,`session.${this.session}.draft`,e)}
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
get hasModel(){return j(this.facts.value.service)?.assist_model===!0}
get canPark(){let{value:e}=this.facts
,t=j(e.service)
,n=t?.leave_message&&e.data[`system.deferred`]
;return X(e)&&!!(e.inbox||t?.async||n||this.canSnoozeLive.value)}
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
 of await fc(this.session))e.seq>this.lastShown&&this.model.receive({event:e});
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
;return!(e?.unread&&e.assignee===this.agent&&!n||t)||r<=this.reportedSeen?!1:(await N(`POST /v1/sessions/{session}/seen`,{path:{session:this.session},body:{id:hr(),after:r}}),this.reportedSeen=r,!0)}
open(){this.fresh.value=this.news().at(-1)
}
news(){let{customer:e,read:t,consults:n}=this.facts.value
,r=Math.max(t,this.seen.value)
,{value:i}=this.model.events
,a=[]
;for(let t=i.length-1
;t>=0;--t){let o=i[t]
;if(!o||o.seq<=r)break;let s=n.some(({consult:e})=>e<o.seq)&&o.audience===`staff`
;(o.type===`attachment_pending`||ls(o)!==null&&!(`attachment`in o))&&(o.by===e||s&&!this.model.isMine(o.by))&&a.push(o.seq)
}return a}
}
,ex=[200,1500]
,tx=3e4
,nx=class{constructor(e){this.mine=new n6([{view:`mine`}]),this.assigned=P(()=>this.mine.entries.value.filter(e=>!this.desk.isActive(e.session)&&(e.mentioned||!s_(e)))),this.unread=P(()=>this.assigned.value.filter(e=>l_(e,this.desk.agent))),this.liveRows=D([]),this.viewRows=D([]),this.listed=P(()=>{let e=new Set(this.liveRows.value.map(({session:e})=>e))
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
refresh(e=ex){if(this.desk.only)return;for(let e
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
,rx=2e3
,ix=class{constructor(){this.all=D([]),this.told=new Set
}
add(e){this.told.add(e.reservation);
let t=this.all.value.find(({reservation:t})=>t===e.reservation)
,n=[...this.without(e.reservation),{...e,heard:t?.heard??sr.now()}]
;this.all.value=n.sort((e,t)=>Date.parse(e.deadline)-Date.parse(t.deadline)),setTimeout(()=>this.end(e.reservation),Date.parse(e.deadline)-sr.now()+rx)
}
end(e){this.all.value.some(t=>t.reservation===e)&&(this.all.value=this.without(e))
}
proveAgain(){this.told=new Set,setTimeout(()=>{this.all.value=this.all.value.filter(({reservation:e})=>this.told.has(e))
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
;n<sx;n+=1){let{events:n,more:i,next:a}=await N(`GET /v1/sessions/{session}/events`,{path:t,query:{from:r,limit:ox,wait:0}})
;if(e instanceof nt&&e.showStored(n.filter(e=>`masked`in e)),!i)break;r=a
}return!1}catch(e){return _(e)}}
var dx=class{constructor(e){this.allAt=Date.now(),this.desk=e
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
 of[0,li])setTimeout(()=>void ce(r.session),e)
})}
async now(e){let t=this.desk.conversations.peek().get(e)
;t&&t.source.peek()!==`record`&&!au(t.facts.peek())&&await ux(t.model)&&ge(e)
}
soon(e){setTimeout(()=>void this.now(e),li)
}
allFinished(){if(Date.now()-this.allAt<cx)return;this.allAt=Date.now();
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
;this.reading.peek()?.cancel(),this.reading.value=r?new ii(()=>this.read(t)):null,this.reading.peek()?.load()
}
async read(e){let{desk:t}=this
,n=await N(`GET /v1/inbox/{session}`,{path:{session:e}}).catch(t=>{if(t instanceof dr&&t.retryable)throw t;_(t)&&ge(e)
})
;t.chosen.peek()!==e||t.only&&!n?.inbox||(n&&n.status!==`closed`&&n.status!==`follow_up`?t.open(e,`visit`):this.showRecord(e,await fc(e)))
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
,e5=class{constructor(e,t=null){this.conversations=D(new Map),this.own=D(null),this.wanted=D(null),this.board=D(null),this.trouble=D(``),this.chosen=P(()=>this.only??b.value.open?.toLowerCase()??null),this.current=P(()=>$.value===`contacts`?null:this.conversations.value.get(this.chosen.value??``)??null),this.held=P(()=>[...this.conversations.value.values()].filter(({isHeld:e})=>e)),this.offered=new ix,this.offers=this.offered.all,this.lists=new nx(this),this.bulk=new s8(()=>this.lists.listed.peek()),this.visits=new hx(this),this.newMessage=D(null),this.pulling=D(new Set),this.since=Date.now(),this.rechecks=new dx(this),this.ends=[],this.chosenFrom=!1,this.only=t,this.agent=e.agent,this.store=new ur(`localStorage`,`holdfast.desk.${e.agent}.`),this.tab=new ur(`sessionStorage`,`holdfast.desk.${e.agent}.`),this.socket=new ta(e,{store:this.store,onFrame:e=>this.receive(e),onConnect:()=>this.onConnect()}),this.order=function(e){let t
;return P(()=>{let n=e()
;return t=t&&r6.every(e=>String(n[e])===String(t?.[e]))&&t?t:n})}(()=>function(e){let t=t=>e.filter(({facts:e})=>i6(e)===t).sort((e,n)=>a6[t](e.facts,n.facts)).map(({session:e})=>e)
;return{waiting:t(`waiting`),answered:t(`answered`),filing:t(`filing`),finished:t(`finished`)}}(this.held.value.map(({session:e,facts:t})=>({session:e,facts:t.value}))));
for(let e
 of this.tab.get(`finished`)??[])this.open(e,`own`);
this.ends.push(S(()=>this.keepFinished(this.order.value.finished)),function(e){return S(()=>{let{value:t}=e.current
;if(!t||!ed.value||e.socket.state.value!==`connected`)return;t.model.events.value;
let n=setTimeout(async()=>{t.look(),await t.markSeen().catch(()=>!1)&&e.lists.refresh()
},ax)
;return()=>clearTimeout(n)})}(this),ae(e=>this.closeErased(e)),ed.subscribe(e=>void(e&&this.rechecks.allFinished())),S(()=>{ed.value&&w(()=>this.current.value?.unread.value&&this.current.value.open())
}))
}
start(){this.ends.push(this.visits.start(),this.rechecks.start(),(e=>gb.subscribe(()=>_b(e)))(this.socket)),this.socket.start(),this.only||this.ends.push(this.lists.start()),this.ends.push(this.chosen.subscribe(e=>void(e&&po()))),function(e,t){setTimeout(()=>{let n=e.get(`seen`)??{}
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
 of this.ends)e();
this.socket.stop()
}
time(){return sr.now()}
get isSettled(){return Date.now()-this.since>_x}
get isServing(){let{value:e}=this.own
;return e?.state!==`not_ready`||e.busy>0||this.wanted.value===`ready`}
get wantsToWrite(){return this.chosenFrom!==!1&&(this.chosenFrom===nd||document.activeElement===document.body)}
choose(e,t=!0){this.chosenFrom=t&&!gp()&&nd;
let n=this.current.peek()
;gi(()=>{let n={open:e??``,...t&&{item:``},...t&&$.peek()===`contacts`&&{view:``}}
;this.only||y(n,{step:t&&e!==this.chosen.peek()}),this.current.value?.open()
}),n&&n.session!==e&&this.closeIfParked(n),e&&t&&this.rechecks.now(e)
}
isActive(e){let t=this.conversations.value.get(e)
;return!!t?.isHeld&&au(t.facts.value)}
async pull(e,t){if(this.pulling.value.has(e))return;this.pulling.value=new Set(this.pulling.value).add(e);
let n=this.chosen.peek()
;try{await en(`POST /v1/sessions/{session}/pull`,{path:{session:e},body:{id:hr(),...t&&{from:t}}}),this.showAssigned(e,n)
}catch(e){this.trouble.value=hi(e)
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
async go(e,t=``){let n={id:hr(),state:e,...t?{reason:t}:{}}
;this.wanted.value=e;
try{await en(`POST /v1/agents/me/state`,{body:n})
}catch(e){e instanceof dr&&(this.trouble.value=z(e.details))
}finally{this.wanted.value=null
}}
close(e,t=!1){let n=new Map(this.conversations.value)
;n.get(e)?.source.peek()===`record`&&n.get(e)?.model.dispose(),n.delete(e),gi(()=>{this.conversations.value=n,this.chosen.value!==e||t||(this.choose(null,!1),this.chooseLiveChat())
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
;return this.conversations.value=new Map(this.conversations.value).set(e,r),t===`assigned`&&this.watchRefusal(r),r}
watchRefusal({session:e,model:t}){let n=S(()=>{let r=t.outbox.value.find(({frame:e,state:t})=>e.op===`accept`&&t===`refused`)
;(t.events.value.length!==0||r)&&queueMicrotask(()=>{n(),r&&(this.trouble.value=z(r.refusal??{}),t.withdraw(r),t.events.value.length===0&&this.close(e))
})
})
}
onConnect(){this.since=Date.now(),this.offered.proveAgain(),n8(this);
let e=new Set(this.conversations.value.keys())
;setTimeout(()=>this.settle(e),_x)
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
,r=new Set([...h.peek()?.queues??[],...t.peek()?.queues??[]].map(({queue:e})=>e))
;n.queues.some(({queue:e})=>!r.has(e))&&po(),t.value=n
}else if(e.event&&e.session){if(this.visits.released.has(e.session)&&e.event.seq>1)return;let t=this.open(e.session,`assigned`)
;this.chooseLiveChat(e.session),t.model.receive(e)
}}
keepFinished(e){this.tab.set(`finished`,e.slice(0,gx));
for(let t
 of e.slice(gx))t!==this.chosen.peek()&&queueMicrotask(()=>this.close(t))
}
}
;function t5(){let e=di.value?.agent
,{value:t}=s3
,n=B(()=>di.value?new e5(di.value,t):null,[e,t])
;return R(()=>{if(!n)return;n.start(),!t&&W.get(`push`)&&M(async()=>{let{resumePush:e}=await import(`./preferences-push.js`)
;return{resumePush:e}},__vite__mapDeps([47,43,1,2]),import.meta.url).then(({resumePush:e})=>e());
let e=t?void 0:function(e){let t=new md(e.agent)
,n=new Map
,r=new AbortController
;for(let e
 of[`pointerdown`,`keydown`])window.addEventListener(e,sd,{signal:r.signal});
let i=n=>{let r=(Date.parse(n.deadline)-e.time())/1e3
,i=t.isFirst?function(e,t){sd();
let n=I?.currentTime??0
,r=[]
;for(let i=0
;i<Math.min(Math.max(e,1),id);i+=rd)for(let[e,a]
of ad)r.push(cd(n+i+a,e,t));
return()=>{for(let e
 of r)e?.stop()
}}(r,_d[ef.peek()]):()=>{}
,a=t.isFirst&&!t.isLookedAt?ud(eu(n,`notify.offer`),{body:n.service??n.queue,tag:n.reservation}):null
;return()=>{i(),a?.close()
}}
,a=S(()=>{let t=e.offers.value
;for(let e
 of t)n.has(e.reservation)||n.set(e.reservation,i(e));
for(let[e,r]
of n)t.some(t=>t.reservation===e)||(r(),n.delete(e))
})
,o=P(()=>e.held.value.filter(t=>!ed.value||t!==e.current.value).reduce((e,t)=>e+t.unread.value,e.lists.unread.value.length))
,s=o.peek()
,c=0
,l=S(()=>{let n=o.value
;n>s&&e.isSettled&&t.isFirst&&Date.now()-c>hd&&(c=Date.now(),ld(_d[ef.peek()])),s=n
})
,u=function(e,t){let n=new Map
,r=r=>{for(let[e,{note:t}]
of n)r.some(t=>t.session===e)||(t?.close(),n.delete(e));
let i=e.isSettled&&t.isFirst&&!t.isLookedAt
;for(let{session:e,name:t,count:a,open:o}
of r){let r=n.get(e)
,s=i&&a>(r?.count??0)?ud(K(`notify.reply`,{name:T(t)}),{tag:e},o):r?.note
;n.set(e,{count:a,note:s})
}}
,i=S(()=>{let t=function(e){return[...e.held.value.filter(({unread:t,session:n})=>t.value>0&&e.isActive(n)).map(({session:t,name:n,unread:r})=>({session:t,name:n,count:r.value,open:()=>e.choose(t)})),...e.lists.unread.value.map(t=>({session:t.session,name:q(t.nick,t.session),count:1,open:()=>e.choose(t.session)}))]}(e)
;w(()=>r(t))
})
;return()=>{i(),r([])
}}(e,t)
,d=P(()=>e.held.value.filter(({facts:e})=>iu(e.value)).length)
,f=d.peek()
,p=S(()=>{d.value>f&&e.isSettled&&t.isFirst&&ld(_d[ef.peek()]),f=d.value
})
,m=S(()=>{let[t]=e.offers.value
;if(t)return pd(`rings`,eu(t,`title.offer`));let n=o.value
;pd(n?`unread`:`calm`,n?K(`title.unread`,{count:n}):K(`title.calm`))
})
;return()=>{for(let e
 of[a,l,u,p,m,...n.values()])e();
r.abort(),t.stop()
}}(n)
;return()=>{e?.(),n.stop()
}},[n]),n?t?G(c3,{desk:n,session:t},t):G(n5,{desk:n},e):G(ul,{})}
function n5({desk:e}){let t=a(null)
,n=a(!1)
,r=a(null)
,i=a(!1)
,{value:o}=e.current
,{value:s}=e.chosen
,c=$.value===`contacts`
,l=ha(()=>$.value===`all`&&!!b.value.item).value
,u=!s&&!l&&!c
,d=B(()=>({showCommands:()=>t.value=t.value?null:c4(e,d),showKeys:()=>n.value=!0,showPerson:e=>i.value=e??!i.value}),[e])
,f=ha(()=>oi.value&&!!e.board.value?.waiting.length).value
;pt(()=>{hb.value=t.value!==null
}),R(()=>{f&&t.peek()&&(t.value=c4(e,d))
},[f]),R(()=>{let t=t=>{let n=t.target
,r=n.matches(`input, textarea, select, [contenteditable]`)
,a=t.defaultPrevented||t.isComposing?null:gl(t)
;if(!a||a.name===`keys`&&r)return;let o=document.querySelector(`dialog[open], :popover-open`)!==null
,s=a.name===`finish`&&n.closest(`form.conclude`)
;(!o||a.name===`commands`||s)&&(a.name===`write`&&(i.value=!1),u4(a,e,d)&&t.preventDefault())
}
;return window.addEventListener(`keydown`,t),()=>window.removeEventListener(`keydown`,t)},[e]);
let p=F(null)
;return pi(()=>{i.value=!1,!s&&document.activeElement===document.body&&p.current?.focus(),p.current=document.querySelector(`.line[data-session="${CSS.escape(s??``)}"]`),p.current?.scrollIntoView({block:`nearest`})
},[s]),R(()=>{eo.peek()&&s&&(e.visits.load(),e.lists.refresh(),e.rechecks.now(s))
},[eo.value]),G(C,{page:c?`contacts`:`inbox`,socket:e.socket,status:G(ub,{desk:e}),isServing:e.isServing,onKeys:d.showKeys,class:c||u?`desk`:`desk full-width`,children:[G(`main`,{class:u?`shows-list`:``,children:[G(ab,{desk:e,onCommands:d.showCommands}),l?G(cp,{}):c?G(dp,{opened:r}):o?G(`div`,{class:`panel`,"data-phase":o.facts.value.phase,"data-session":o.session,children:[G(f2,{desk:e,one:o,onPerson:()=>d.showPerson()}),G(a3,{desk:e,one:o,isOpen:i.value,onClose:()=>i.value=!1})]},o.session):s?G(fb,{desk:e,session:s}):G(db,{desk:e}),G(f4,{desk:e})]}),t.value&&G(_f,{all:t.value,customer:o?.name??``,onContact:e=>{e.contact_id===o?.facts.value.link?.contact_id?d.showPerson(!0):r.value=e
},onClose:()=>t.value=null}),r.value&&G(il,{summary:r.value,conversation:o&&e.isActive(o.session)?{session:o.session,name:o.name}:void 0,actions:G(ao,{recipient:{name:r.value.names[0]??``,identifiers:r.value.identifiers},onOpen:t=>{r.value=null,e.newMessage.value=t
}}),onOpen:({session:t})=>{r.value=null,e.choose(t)
},onClose:()=>r.value=null}),e.newMessage.value&&G(mf,{desk:e,recipient:e.newMessage.value}),n.value&&G(gf,{onClose:()=>n.value=!1})]})}
var r5=520
;function i5({height:e,scale:t}){let n=gp()&&e*t<r5
;document.body.classList.toggle(`short`,n),document.body.style.setProperty(`--visible-height`,n?`${e*t}px`:null),n&&t===1&&scrollTo(0,0)
}
function a5(){let e=window.visualViewport
;if(e){i5(e);
for(let t
 of[`resize`,`scroll`])e.addEventListener(t,()=>i5(e))
}navigator.serviceWorker?.addEventListener(`message`,({data:e})=>y({..._p(`mine`),open:e.open},{step:!0}))
}
export{dg as A,sm as B,g_ as C,pg as D,e_ as E,ih as F,ru as G,_p as H,_m as I,pl as J,r as K,gm as L,tg as M,_h as N,fg as O,fh as P,mm as R,p_ as S,hg as T,$ as U,gp as V,Q as W,hl as X,Y,K as Z,l0 as _,l3 as a,m_ as b,a2 as c,my as d,uy as f,c0 as g,h0 as h,a8 as i,ig as j,gg as k,gy as l,_0 as m,t5 as n,m3 as o,p0 as p,ll as q,r8 as r,g4 as s,a5 as t,py as u,u0 as v,c_ as w,h_ as x,l1 as y,um as z};