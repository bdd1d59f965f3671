import{A as e,At as t,Bt as n,Cn as r,Cr as i,Ct as a,Dr as o,E as s,Er as c,F as l,Fn as u,G as d,Hn as f,I as p,Ir as m,J as h,K as g,Kn as _,L as v,Ln as y,Lr as b,Mr as x,N as ee,Nt as te,O as S,Or as C,Pn as ne,Q as w,Rr as re,Sr as T,W as E,Y as ie,Yt as ae,Zn as D,_ as oe,_n as O,at as k,b as A,bn as j,br as se,g as M,gn as ce,h as le,hn as N,hr as P,jt as ue,kn as de,kr as F,ln as I,lt as L,nn as et,qn as tt,tr as nt,un as R,ut as z,v as B,vn as V,vr as H,wn as rt,y as U,z as W}from"./shared.js";import{t as it}from"./Routing.js";import{_ as at,i as ot,n as st,v as ct,w as lt}from"./talk.js";import{a as ut,c as dt,i as en,l as tn,n as nn,o as rn,r as an,s as on,t as sn,u as G}from"./board.js";import{V as cn,a as ln,o as un}from"./channels.js";function dn({supervisor:e}){let t=e.dialog.value
;return t?t.what===`routing`?I(it,{...t,onClose:()=>e.dialog.value=null}):t.what===`hand`?I(K,{asks:t,supervisor:e},t.session):I(tr,{asks:t,supervisor:e}):null}
function er(){let e=N.value?.queues??[]
,t=N.value?.agents??[]
;return[...e.map(({queue:e})=>({value:`queue ${e}`,label:j(e),group:G(`hand.queue`)})),...t.map(({agent:e,nick:t,queues:n})=>({value:`agent ${e}`,label:t||e,hint:n.map(j).join(`, `),group:G(`hand.colleague`)}))]}
function K({asks:{session:e,name:t},supervisor:n}){let r=T(``)
,i=T(``)
,a=er()
,o=()=>n.dialog.value=null
,s=t=>{let r=new FormData(t)
,s=String(r.get(`target`)??``).trim()
,c=ot(a,s)
;if(!c){i.value=G(`hand.unknown`,{name:H(s)});
return}let[l=``,u=``]=c.value.split(/ (.*)/s)
;o(),n.transfer(e,l===`agent`?{agent:u}:{queue:u},c.label,String(r.get(`word`)??``).trim())
}
,c=G(`hand.title`,{name:H(t)})
;return I(k,{label:c,class:`ask`,onClose:o,children:I(`form`,{onSubmit:e=>{e.preventDefault(),s(e.currentTarget)
},children:[I(`h2`,{children:c}),I(st,{name:`target`,label:G(`hand.to`),choices:a,text:r.value,onText:e=>{r.value=e,i.value=``
},trouble:i.value}),I(z,{label:G(`hand.note`),name:`word`,lines:2}),I(`div`,{class:`row`,children:[I(L,{type:`submit`,primary:!0,children:G(`hand.go`)}),I(L,{onClick:o,children:G(`dialog.cancel`)})]})]})})}
function tr({asks:{session:e,name:t},supervisor:n}){let r=()=>n.dialog.value=null
,i=G(`close.title`,{name:H(t)})
;return I(k,{label:i,class:`ask`,onClose:r,children:I(`form`,{onSubmit:t=>{t.preventDefault(),r(),n.close(e)
},children:[I(`h2`,{children:i}),I(`p`,{children:G(`close.what`)}),I(`div`,{class:`row`,children:[I(L,{type:`submit`,primary:!0,children:G(`act.close`)}),I(L,{onClick:r,children:G(`dialog.cancel`)})]})]})})}
function q({agents:e,supervisor:t}){let n=e.filter(({state:e})=>e===`ready`||e===`not_ready`).length
,r=[...rn(e)].filter(([,e])=>e.length>0)
;return I(`section`,{class:`card agents`,"aria-labelledby":`agents`,children:[I(`h2`,{id:`agents`,children:[G(`agents.title`),` `,I(`span`,{children:G(`agents.signedIn`,{count:n})})]}),r.length===0&&I(`p`,{class:`none`,children:G(`agents.none`)}),r.map(([e,n])=>I(`div`,{class:`group`,children:[I(`h3`,{children:[G(`agents.${e}`),` `,I(`span`,{children:n.length})]}),I(`ul`,{class:e===`look`?`one`:``,children:n.map(n=>I(rr,{row:n,group:e,supervisor:t},n.agent))})]},e)),ce()&&I(nr,{})]})}
function nr(){let e=F(()=>new h(()=>de(`GET /v1/inbox/counts`,{})),[])
;m(()=>()=>e.cancel(),[]);
let t=e.data.value?.agents
;return I(`details`,{class:`group`,onToggle:({currentTarget:t})=>t.open&&void e.load(),children:[I(`summary`,{children:G(`agents.assigned`)}),!t?.length&&I(`p`,{class:`soft`,children:e.problem.value?ie(e.problem.value):G(t?`agents.noneAssigned`:`board.waits`)}),I(`ul`,{class:`one`,children:t?.map(({agent:e,open:t,snoozed:n})=>I(`li`,{children:[I(`a`,{class:`link`,href:p({view:`mine`,agent:e}),children:R(e)}),I(`span`,{class:`end soft`,children:G(`agents.counts`,{open:t,snoozed:n})})]},e))})]})}
function rr({row:e,group:r,supervisor:i}){let{agent:a,nick:o,busy:s,capacity:c,reason:l,since:u}=e
,f=i.followed.value.includes(a)
,m=H(o)
,h=dt(e)
,_=e.state===`ready`?`not_ready`:`ready`
,v=rt(e.skills)
;return I(`li`,{children:[I(`button`,{type:`button`,class:`link`,"aria-pressed":f,title:G(f?`agents.unfollow`:`agents.follow`,{name:m}),onClick:()=>f?i.unfollow(a):i.follow(a),children:[I(`span`,{class:`cut`,dir:`auto`,children:o}),I(t,{size:`small`})]}),r===`look`&&I(`span`,{class:`soft cut grow`,children:G(`agents.lost`,{count:s})}),r===`away`&&I(`span`,{class:`soft cut grow`,children:l===`no_answer`?G(`agents.noAnswer`):l}),r===`away`&&h===0?I(`span`,{class:`end soft`,children:u?g(d(u)):``}):I(`a`,{class:`load end`,title:G(`agents.listOf`,{name:m}),href:p({view:`mine`,agent:a}),children:[I(`span`,{class:`full`,style:{"--t":c?Math.min(1,h/c):1}}),G(`agents.load`,{busy:h,capacity:c})]}),r!==`look`&&O()&&I(S,{label:G(`agents.actions`,{name:m}),icon:n,children:[v&&I(`p`,{class:`soft`,children:G(`agents.skills`,{skills:v})}),I(L,{bare:!0,onClick:()=>void i.setAgentState(a,m,_),children:G(`agents.${_}`)})]})]})}
function ir({board:e}){let t=[...e.waiting,...e.open.filter(on)].filter(({overdue:e})=>e).length
;return I(`div`,{role:`alert`,class:t?`news bad`:`news`,children:[t>0&&I(`span`,{class:`grow`,children:G(`overdue.count`,{count:t})}),t>0&&I(`a`,{class:`button low`,href:p({view:`open`,state:`overdue`}),children:G(`overdue.show`)})]})}
function ar(e,t,n){let r=new Map(t.map(e=>[n(e),e]))
;return[...e.map(e=>{let t=r.get(n(e))
;return r.delete(n(e)),{row:t??e,gone:t===void 0}}),...[...r.values()].map(e=>({row:e,gone:!1}))]}
function or(e,t,n=``){let r=T(!1)
,i=x(e)
,a=x(n)
,o=a.current===n
;a.current=n;
let s=r.value&&o?ar(i.current,e,t):e.map(e=>({row:e,gone:!1}))
;i.current=s.map(({row:e})=>e);
let c=e=>()=>r.value=e
;return{list:s,hands:{onPointerEnter:c(!0),onPointerLeave:c(!1),onFocusIn:({target:e})=>{e.matches(`:focus-visible`)&&(r.value=!0)
},onFocusOut:({currentTarget:e,relatedTarget:t})=>{let n=e
;!n.contains(t)&&!n.matches(`:hover`)&&(r.value=!1)
}}}}
function sr({queues:e,trend:t}){let{list:n,hands:r}=or(tn(e),({queue:e})=>e)
;return I(`section`,{class:`card`,"aria-labelledby":`queues`,children:[I(`h2`,{id:`queues`,children:[G(`queues.title`),` `,I(`span`,{children:G(`queues.order`)})]}),e.length===0?I(`p`,{class:`none`,children:G(`queues.none`)}):I(`table`,{class:`queues`,...r,children:[I(`thead`,{children:I(`tr`,{children:[I(`th`,{scope:`col`,children:I(`span`,{class:`unseen`,children:G(`queues.name`)})}),I(`th`,{scope:`col`,class:`n`,children:G(`queues.line`)}),I(`th`,{scope:`col`,class:`n`,children:G(`queues.longest`)}),I(`th`,{scope:`col`,class:`n estimate`,children:G(`queues.estimate`)}),I(`th`,{scope:`col`,class:`hour`,children:G(`queues.hour`)}),I(`th`,{scope:`col`,class:`n`,children:G(`queues.room`)}),I(`th`,{scope:`col`,class:`n`,children:G(`queues.staffed`)})]})}),I(`tbody`,{children:n.map(({row:e})=>I(cr,{row:e,trend:t},e.queue))})]})]})}
function cr({row:e,trend:t}){let{queue:n,waiting:r,longest_since:i,ready:a,staffed:o}=e
,s=B(i)
,c=j(n)
;return I(`tr`,{class:s.heat,children:[I(`th`,{scope:`row`,children:[I(`span`,{class:`tide ${s.heat}`,style:{"--t":s.part}}),I(`a`,{class:`link cut`,dir:`auto`,title:G(`queues.show`,{queue:c}),href:p({view:`open`,queue:n}),children:c})]}),I(`td`,{class:`n`,children:r}),I(`td`,{class:`n time`,children:i?g(s.seconds):`–`}),I(`td`,{class:`n estimate`,children:r>0&&typeof e.wait_s==`number`?g(e.wait_s):`–`}),I(`td`,{class:`hour`,children:I(ur,{counts:en(t,n,E.value)})}),I(`td`,{class:`n ${r>0&&a===0?`bad`:``}`,children:a}),I(`td`,{class:`n`,children:o})]})}
var J=110
,lr=20
;function ur({counts:e}){let t=Math.max(0,...e.map(e=>e??0))
,n=J/(e.length-1)
,r=(e,r)=>`${(r*n).toFixed(1)} ${(18-e/Math.max(4,t)*16).toFixed(1)}`
,i=e.map((t,n)=>t===void 0?``:`${e[n-1]===void 0?`M`:`L`}${r(t,n)}`).join(``)
;return I(`svg`,{class:`spark`,viewBox:`0 0 ${J} ${lr}`,role:`img`,"aria-label":G(`queues.hourIs`,{most:t}),children:I(`path`,{d:i})})}
function dr({chat:e,socket:t,name:n}){let r=e.summary.value.mode===`open`
,i=T(`all`)
,a=r?i.value:`staff`
,o=H(n)
;return I(lt,{class:a===`staff`?`whispers`:``,draft:e.draft(a),label:a===`staff`?G(`write.coach`,{name:o}):P(`write.label`),hint:a===`staff`?G(`write.coach`,{name:o}):P(`write.hint`),onSend:t=>e.model.send(t,{audience:a}),onTyping:n=>{a===`all`&&t.send({op:`typing`,session:e.session,on:n})
},before:r&&I(`fieldset`,{class:`switch`,children:[I(`legend`,{class:`unseen`,children:G(`write.to`)}),[`all`,`staff`].map(t=>I(`label`,{children:[I(`input`,{type:`radio`,name:`to-${e.session}`,checked:a===t,onChange:()=>i.value=t}),t===`staff`&&I(ue,{size:`small`}),I(`span`,{class:`cut`,children:t===`staff`?G(`write.toColleagues`):G(`write.toCustomer`,{name:o})})]},t))]}),after:I(L,{type:`submit`,primary:!0,iconLabel:P(`write.send`),icon:ae,class:`send`})},a)}
var ei=[`unseen`,`coach`,`open`]
,ti={join:`seat.part`,leave:`seat.part`}
;function ni({chat:e,supervisor:t}){let{model:n}=e
,i=e.summary.value
,o=s(i.nick,e.session)
,c=B(i.waitingSince)
,l=n.events.value.length===0
,u=i.queue?j(i.queue):i.service&&r(i.service)
,d=i.agent===t.me
;return I(`article`,{class:`seat`,"aria-label":G(`seat.title`,{name:H(o)}),children:[I(`header`,{class:`tide ${c.heat}`,style:{"--t":c.part},children:[I(`h3`,{class:`cut`,dir:`auto`,children:l?G(`seat.loads`):o}),I(cn,{channel:i.channel}),I(`span`,{class:`soft cut grow small-text`,children:[u,i.agent&&G(`people.with`,{agent:H(R(i.agent))})].filter(Boolean).join(` · `)}),i.waitingSince&&I(`span`,{class:`time`,title:G(`seat.waits`,{time:g(c.seconds)}),children:g(c.seconds)}),!i.isClosed&&!l&&I(ii,{chat:e,name:o,supervisor:t}),I(L,{bare:!0,small:!0,iconLabel:G(`seat.leave`),icon:a,onClick:()=>t.leave(e)})]}),I(ln,{model:n,canWrite:i.mode===`open`&&!i.isClosed,children:[I(at,{model:n}),I(ct,{model:n,explain:w,describeWrite:e=>un(e)??G(ti[e.frame.op]??`seat.more`),onEdit:(t,{frame:n})=>{let r=e.draft(n.audience===`staff`?`staff`:`all`)
;r.value=r.value?`${t}
${r.value}`:t
}})]}),i.isClosed?I(`p`,{class:`under`,children:G(`seat.over`)}):I(`footer`,{children:[d?I(`p`,{class:`under`,children:[G(`seat.yours`),` `,I(`a`,{...W(`watch`,`inbox`),children:G(`seat.desk`)})]}):I(ri,{chat:e,supervisor:t}),(i.mode===`coach`||i.mode===`open`)&&I(dr,{chat:e,socket:t.socket,name:o})]})]})}
function ri({chat:e,supervisor:t}){let{mode:n}=e.summary.value
;return I(`fieldset`,{class:`switch`,children:[I(`legend`,{class:`unseen`,children:G(`seat.part`)}),ei.map(r=>I(`label`,{children:[I(`input`,{type:`radio`,name:`part-${e.session}`,checked:n===r,onChange:()=>t.join(e,r)}),G(`seat.${r}`)]},r))]})}
function ii({chat:{session:e,summary:t},name:r,supervisor:i}){let{take:a}=i
,o=a.wanted.value.has(e)
;return I(S,{label:G(`seat.more`),icon:n,children:[I(L,{bare:!0,onClick:()=>i.dialog.value={what:`hand`,session:e,name:r},children:G(`act.hand`)}),t.value.agent!==i.me&&(o||a.isPossible)&&I(L,{bare:!0,disabled:o,onClick:()=>void a.go(e,t.value.agent||null),children:G(o?`act.taking`:`act.take`)}),I(L,{bare:!0,onClick:()=>i.dialog.value={what:`routing`,session:e,name:r},children:G(`act.routingLong`)}),I(L,{bare:!0,onClick:()=>i.dialog.value={what:`close`,session:e,name:r},children:G(`act.close`)})]})}
function ai({supervisor:e}){let t=e.chats.value
,n=t.filter(({summary:e})=>e.value.isOver).length
,r=e.followed.value.filter(e=>!t.some(({followed:t})=>t===e))
;return I(`section`,{class:`seats`,"aria-label":G(`seats.title`),children:[(e.followed.value.length>0||n>0)&&I(`header`,{children:[e.followed.value.map(t=>I(`span`,{class:`chip`,children:[G(`seats.of`,{name:H(R(t))}),I(`button`,{type:`button`,class:`link`,"aria-label":G(`agents.unfollow`,{name:R(t)}),onClick:()=>e.unfollow(t),children:G(`seats.stop`)})]},t)),I(`span`,{class:`grow`}),n>0&&I(L,{bare:!0,small:!0,onClick:()=>e.dismissEnded(),children:G(`seats.clear`,{count:n})})]}),I(`div`,{class:`grid`,children:[t.map(t=>I(ni,{chat:t,supervisor:e},t.session)),r.map(e=>I(`p`,{class:`seat none`,children:G(`seats.quiet`,{name:H(R(e))})},e))]})]})}
var Y={nick:``,customer:0,service:``,channel:``,queue:``,agent:``,mode:`none`,ownParty:0,waitingSince:``,isClosed:!1,isOver:!1}
,oi={all:`open`,staff:`coach`,supervisors:`unseen`}
;function si(e,t,n){switch(t.type){case`created`:return{...e,service:t.service,channel:t.channel??``};case`joined`:{let{party:r,role:i,nick:a=``,agent:o,audience:s=`all`}=t.party
;return i===`customer`?{...e,nick:a,customer:r}:o===n?{...e,ownParty:r,mode:oi[String(s)]??`open`}:e}case`left`:return t.party===e.ownParty?{...e,ownParty:0,mode:`none`}:e;case`attachment_pending`:case`message`:return t.by===e.customer&&t.by?{...e,waitingSince:e.waitingSince||t.at}:t.audience===`all`&&(t.by!==void 0||t.external)?{...e,waitingSince:``}:e;case`notice`:return t.kind===`nick`&&t.by===e.customer?{...e,nick:t.nick??e.nick}:e;case`queued`:return{...e,queue:t.queue,agent:``,waitingSince:e.waitingSince||t.since||t.at};case`assigned`:return{...e,agent:t.agent};case`concluded`:return t.agent===e.agent?{...e,agent:``}:e;case`closed`:return{...e,isClosed:!0,waitingSince:``};case`stopped`:return{...e,isClosed:!0,isOver:!0,mode:`none`,waitingSince:``};default:return t.type,e}}
var X=class{constructor(e,{socket:t,store:n,me:r,followed:i=``}){this.next=Y,this.session=e,this.store=n,this.followed=i,this.model=t.open(e,{serverResumes:i!==``,onEvent:e=>{this.next=si(this.next,e,r)
}}),this.summary=c(()=>this.model.events.value.length?this.next:Y)
}
draft(e){return f(this.store,`session.${this.session}.draft.${e}`)}
join(e){let{thread:t}=this.model
;this.summary.value.ownParty&&t.post({op:`leave`,then:`keep`}),t.post({op:`join`,as:`supervisor`,audience:{unseen:`supervisors`,coach:`staff`,open:`all`}[e]})
}
}
,ci=3e4
,li=class{constructor(e){this.own=C(null),this.wanted=C(new Set),this.before=null,this.supervisor=e
}
get isPossible(){let{capacity:e=0,busy:t=0,load:n=t}=this.own.value??{}
;return n+this.wanted.value.size<e}
async go(e,t){this.want(e,!0),await(O()?this.pull(e,t):this.transferToSelf(e))
}
async pull(e,t){await this.supervisor.report(G(`take.done`),async()=>{let n={id:D(),...t?{from:t}:{}}
;await y(`POST /v1/sessions/{session}/pull`,{path:{session:e},body:n}),this.supervisor.monitor(e)
}),this.want(e,!1)
}
async transferToSelf(e){await this.supervisor.report(G(`take.comes`),async()=>{try{let t={id:D(),agent:this.supervisor.me}
;await y(`POST /v1/sessions/{session}/transfer`,{path:{session:e},body:t}),await this.ready()
}catch(t){throw this.want(e,!1),t}setTimeout(()=>this.givesUp(e),ci)
})
}
receive({agent:e,offer:t}){e&&(this.own.value=e),t&&!O()&&this.answer(t)
}
async answer({reservation:e,session:t}){let n=this.wanted.value.has(t)
;if(!n&&!this.before)return;let r={path:{reservation:e},body:{id:D(),session:t}}
;if(!n)return void y(`POST /v1/offers/{reservation}/decline`,r).catch(()=>null);await this.supervisor.report(G(`take.done`),()=>y(`POST /v1/offers/{reservation}/accept`,r)),this.supervisor.monitor(t),this.want(t,!1)
}
givesUp(e){this.wanted.value.has(e)&&(this.want(e,!1),this.supervisor.feedback.value={text:G(`take.late`),isError:!0})
}
want(e,t){let n=new Set(this.wanted.value)
;t?n.add(e):n.delete(e),this.wanted.value=n,n.size===0&&this.back()
}
async ready(){let{value:e}=this.own
;e&&e.state!==`ready`&&!this.before&&(this.before=e.reason?{reason:e.reason}:{},await y(`POST /v1/agents/me/state`,{body:{id:D(),state:`ready`}}))
}
async back(){let{before:e}=this
;this.before=null,e&&await y(`POST /v1/agents/me/state`,{body:{id:D(),...e,state:`not_ready`}}).catch(()=>null)
}
}
,Z=200
,Q=new _(`sessionStorage`,`holdfast.watch.`)
,ui=class{constructor(t){this.board=C(null),this.chats=C([]),this.followed=C(Q.get(`followed`)??[]),this.feedback=C(null),this.dialog=C(null),this.trends=new an(Q),this.isUnsupported=C(!1),this.stopTrends=()=>{},this.boardRequestId=``,this.followRequests=new Map,this.me=t.agent,this.socket=new e(t,{store:Q,onFrame:e=>this.receive(e),onConnect:()=>this.onConnect()}),this.take=new li(this)
}
start(){let e=c(()=>Math.floor(E.value/6e4))
;this.stopTrends=o(()=>{this.board.value&&this.trends.add(this.board.value.queues,e.value*6e4)
});
for(let e
 of Q.get(`seats`)??[])this.monitor(e);
let{monitor:t}=A.peek()
;t&&(this.monitor(t),U({monitor:``})),this.socket.start()
}
stop(){this.stopTrends(),this.socket.stop()
}
monitor(e){if(this.chats.value.some(t=>t.session===e))return;let t=new X(e,{socket:this.socket,store:Q,me:this.me})
;this.setChats([...this.chats.value,t]);
let n=o(()=>{t.model.events.value.length&&setTimeout(()=>this.enter(t,n),Z)
})
}
enter(e,t,n=`none`){t();
let{mode:r,agent:i,isClosed:a}=e.summary.value
;r===`none`&&i!==this.me&&!a&&this.chats.value.includes(e)&&e.model.outbox.value.length===0&&e.join(n===`none`?`unseen`:n)
}
join(e,t){e.followed=``,this.socket.adopt(e.session),this.setChats(this.chats.value),e.join(t)
}
leave(e){let{ownParty:t,agent:n}=e.summary.value
;if(this.drop(e.session),!t||n===this.me)return;let r={id:D(),then:`keep`}
;y(`POST /v1/sessions/{session}/leave`,{path:{session:e.session},body:r}).catch(()=>null)
}
follow(e){this.followed.value.includes(e)||(this.setFollowed([...this.followed.value,e]),this.requestFollow(e))
}
requestFollow(e){let t=D()
;this.followRequests.set(t,e),this.socket.send({op:`follow`,id:t,what:`agent:${e}`})
}
unfollow(e){this.setFollowed(this.followed.value.filter(t=>t!==e)),this.socket.send({op:`unfollow`,id:D(),what:`agent:${e}`});
for(let t
 of this.chats.value)t.followed===e&&this.drop(t.session)
}
dismissEnded(){for(let e
 of this.chats.value)e.summary.value.isOver&&this.drop(e.session)
}
async transfer(e,t,n,r=``){await this.report(G(`done.handed`,{name:H(n)}),async()=>{let n={session:e}
;r&&await y(`POST /v1/sessions/{session}/notes`,{path:n,body:{id:D(),text:r}}),await y(`POST /v1/sessions/{session}/transfer`,{path:n,body:{id:D(),...t}})
})
}
async close(e){let t={path:{session:e},body:{id:D()}}
;await this.report(G(`done.closed`),()=>y(`POST /v1/sessions/{session}/close`,t))
}
async setAgentState(e,t,n){let r={path:{agent:e},body:{id:D(),state:n}}
;await this.report(G(`done.${n}`,{name:t}),()=>y(`POST /v1/agents/{agent}/state`,r))
}
async report(e,t){try{await t(),this.feedback.value={text:e,isError:!1}
}catch(e){if(!(e instanceof tt))throw e;this.feedback.value={text:w(e.details),isError:!0}
}}
onConnect(){V(),this.boardRequestId=D(),this.socket.send({op:`follow`,id:this.boardRequestId,what:`board`}),this.followRequests.clear();
for(let e
 of this.followed.value)this.requestFollow(e)
}
receive(e){let{board:t,followed:n,refused:r}=e
;t&&(this.board.value=t,this.refreshChoices(t)),n?.over?this.onFollowEnded(n.session,n.agent):n&&!this.chats.value.some(({session:e})=>e===n.session)&&this.setChats([...this.chats.value,new X(n.session,{socket:this.socket,store:Q,me:this.me,followed:n.agent})]),t?this.isUnsupported.value=!1:r&&r.id===this.boardRequestId?this.isUnsupported.value=!0:r&&this.onRejected(r),this.take.receive(e)
}
onRejected(e){let t=this.followRequests.get(e.id??``)
;t&&this.setFollowed(this.followed.value.filter(e=>e!==t)),this.feedback.value={text:w(e),isError:!0}
}
refreshChoices({queues:e}){let t=new Set(N.value?.queues.map(({queue:e})=>e))
;N.value&&e.some(({queue:e})=>!t.has(e))&&V()
}
onFollowEnded(e,t){let n=this.chats.value.find(t=>t.session===e)
;if(!n||n.summary.value.isClosed)return;if(n.followed===t)return this.drop(e);let{mode:r}=n.summary.value
;this.socket.rewatch(e),setTimeout(()=>{n.summary.value.mode===`none`&&this.enter(n,()=>{},r)
},Z)
}
drop(e){this.socket.close(e),this.setChats(this.chats.value.filter(t=>t.session!==e))
}
setChats(e){this.chats.value=e,Q.set(`seats`,e.filter(({followed:e})=>!e).map(({session:e})=>e))
}
setFollowed(e){this.followed.value=e,Q.set(`followed`,e)
}
}
;function di({who:e}){let t=F(()=>new ui(e),[])
;m(()=>(t.start(),()=>t.stop()),[]);
let n=t.board.value
,r=t.chats.value.length>0||t.followed.value.length>0
;return I(l,{page:`watch`,socket:t.socket,status:I(ia,{supervisor:t}),children:[I(`main`,{class:`page ${r?`watching`:``}`,children:[I(`header`,{children:[I(`h1`,{children:G(`title`)}),I(ta,{}),I(na,{}),I(`span`,{class:`grow`}),I(`a`,{class:`button bare low`,href:p({view:`open`,unit:A.value.unit??``}),children:[I(et,{}),G(`conversations`)]}),I(`a`,{class:`button bare low`,href:function(){let e=A.value.unit
;return`${v(`watch/wall`)}?${new URLSearchParams({...e?{unit:e}:{},limit:String(M.value)})}`}(),target:`_blank`,rel:`noopener opener`,children:[I(te,{}),G(`wall.open`)]})]}),I(ra,{supervisor:t}),ne.value?n?I(ea,{supervisor:t,board:n}):I(aa,{isOld:t.isUnsupported.value}):I(oa,{})]}),I(dn,{supervisor:t})]})}
function ea({supervisor:e,board:t}){let n=e.trends.trend.value
,r=sn(t,A.value.unit??``)
,i=e.chats.value.length>0||e.followed.value.length>0
;return I(b,{children:[t.partial&&I(`p`,{class:`notice`,role:`status`,children:G(`board.partial`)}),I(ir,{board:t}),I(nn,{board:r,trend:n}),I(`div`,{class:`split`,children:[I(`div`,{class:`stack`,children:[I(sr,{queues:r.queues,trend:n}),t.unattended!==void 0&&I(ut,{board:t}),i&&I(q,{agents:r.agents,supervisor:e})]}),i?I(ai,{supervisor:e}):I(q,{agents:r.agents,supervisor:e})]})]})}
function ta(){let e=N.value?.units??[]
;if(e.length<2)return null;let t=G(`filter.unit`)
;return I(`select`,{class:`pick`,"aria-label":t,title:t,value:A.value.unit??``,onChange:({currentTarget:e})=>U({unit:e.value}),children:[I(`option`,{value:``,children:G(`filter.units`)}),e.map(({unit:e,title:t})=>I(`option`,{value:e,children:t||e},e))]})}
function na(){let e=G(`filter.limit`)
,t=[...new Set([...le,M.value])].sort((e,t)=>e-t)
;return I(`select`,{class:`pick`,"aria-label":e,title:e,value:M.value,onChange:({currentTarget:e})=>{oe(Number(e.value)),U({limit:``})
},children:t.map(e=>I(`option`,{value:e,children:G(`filter.limitIs`,{time:g(e)})},e))})}
function ra({supervisor:e}){let t=e.feedback.value
,n=T(0)
;return i(()=>{e.feedback.value&&(n.value=E.peek())
}),i(()=>{E.value-n.value>8e3&&e.feedback.peek()?.isError===!1&&(e.feedback.value=null)
}),I(`div`,{role:t?.isError?`alert`:`status`,class:`news ${t?.isError?`bad`:``}`,children:t&&I(b,{children:[I(`span`,{class:`grow`,children:t.text}),I(L,{bare:!0,small:!0,iconLabel:G(`news.away`),icon:a,onClick:()=>e.feedback.value=null})]})})}
function ia({supervisor:e}){let t=e.take.own.value?.busy??0
;return I(`span`,{children:t?G(`status.own`,{count:t}):G(`status.watch`)})}
var aa=({isOld:e})=>I(`p`,{class:`empty`,role:`status`,children:G(e?`board.old`:`board.waits`)})
,oa=()=>I(`div`,{class:`empty`,children:[I(`h2`,{children:G(`need.supervisor`)}),I(`p`,{children:G(`need.how`)}),I(`a`,{...W(`watch`,`inbox`),children:G(`seat.desk`)})]})
,$=document.getElementById(`page`)
;await se(navigator.languages,nt),$&&re(I(function(){let e=u.value
;return e?I(di,{who:e},e.agent):I(ee,{})},{}),$);
