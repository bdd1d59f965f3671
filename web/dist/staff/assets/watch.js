import{$ as e,An as t,Ar as n,At as r,B as i,Bt as a,C as o,Cn as s,D as c,Dn as l,E as u,En as d,F as f,Gn as p,H as m,Hr as h,Ir as g,Jr as ee,K as _,Kr as v,L as te,Lr as y,Lt as ne,Mr as b,N as re,Nn as ie,Nr as x,O as ae,On as S,Or as C,Pn as w,Q as oe,Qn as se,Rr as T,Rt as ce,S as E,Tn as le,Tr as D,U as O,W as ue,Wn as de,Z as k,_ as et,_n as A,_t as tt,at as j,b as nt,dr as rt,ft as M,g as N,gn as P,gt as F,h as it,ln as I,nn as L,nr as at,nt as ot,qn as R,qr as z,qt as B,rr as st,sr as V,tt as ct,v as H,w as U,zn as lt,zr as W}from"./shared.js";import{t as ut}from"./Routing.js";import{a as dt,c as en,i as tn,l as nn,n as rn,o as an,r as on,s as sn,t as cn,u as G}from"./board.js";import{V as ln,a as un,o as dn}from"./channels.js";import{h as er,m as tr,x as nr}from"./talk.js";function rr({supervisor:e}){let t=e.dialog.value
;return t?t.what===`routing`?P(ut,{...t,onClose:()=>e.dialog.value=null}):t.what===`hand`?P(ar,{asks:t,supervisor:e},t.session):P(or,{asks:t,supervisor:e}):null}
function ir(){let e=s.value?.queues??[]
,n=s.value?.agents??[]
;return[...e.map(({queue:e})=>({value:`queue ${e}`,label:t(e),group:G(`hand.queue`)})),...n.map(e=>({value:`agent ${e.agent}`,label:nt(e),hint:e.queues.map(t).join(`, `),group:G(`hand.colleague`)}))]}
function ar({asks:{session:e,name:t},supervisor:n}){let r=b(``)
,i=b(``)
,a=E(()=>[r.value.trim()])
,o=ir()
,s=()=>n.dialog.value=null
,c=t=>{let r=new FormData(t)
,a=String(r.get(`target`)??``).trim()
,c=ae(o,a)
;if(!c){i.value=G(`hand.unknown`,{name:C(a)});
return}let[l=``,u=``]=c.value.split(/ (.*)/s)
;s(),n.transfer(e,l===`agent`?{agent:u}:{queue:u},c.label,String(r.get(`word`)??``).trim())
}
,l=G(`hand.title`,{name:C(t)})
;return P(M,{label:l,class:`ask`,onClose:s,children:P(`form`,{onSubmit:e=>{e.preventDefault(),c(e.currentTarget)
},children:[P(`h2`,{children:l}),P(u,{name:`target`,label:G(`hand.to`),empty:a,choices:o,text:r.value,onText:e=>{r.value=e,i.value=``
},trouble:i.value}),P(tt,{label:G(`hand.note`),name:`word`,lines:2}),P(`div`,{class:`row`,children:[P(F,{type:`submit`,primary:!0,children:G(`hand.go`)}),P(F,{onClick:s,children:G(`dialog.cancel`)})]})]})})}
function or({asks:{session:e,name:t},supervisor:n}){let r=()=>n.dialog.value=null
,i=G(`close.title`,{name:C(t)})
;return P(M,{label:i,class:`ask`,onClose:r,children:P(`form`,{onSubmit:t=>{t.preventDefault(),r(),n.close(e)
},children:[P(`h2`,{children:i}),P(`p`,{children:G(`close.what`)}),P(`div`,{class:`row`,children:[P(F,{type:`submit`,primary:!0,children:G(`act.close`)}),P(F,{onClick:r,children:G(`dialog.cancel`)})]})]})})}
function sr(e,n,r){let i=new Map(e.map(e=>[e.agent,e]))
,a=(s.value?.agents??[]).filter(({units:e})=>!r||e.includes(r)).map(e=>({one:e,value:e.agent,label:e.nick,hint:[w(e.skills),...e.queues.map(t)].join(` `)}))
;return c(a,n).map(({one:e})=>i.get(e.agent)??{...e,busy:e.load,reason:null,since:null})}
function K({agents:e,supervisor:t}){let n=e.filter(({state:e})=>e===`ready`||e===`not_ready`).length
,r=b(``)
,[i,a]=[l.value?r.value.trim():``,U.value.unit??``]
,o=E(()=>i?[i]:[],a,!0)
,s=[...an(i?sr(e,i,a):e)].filter(([,e])=>e.length>0)
;return P(`section`,{class:l.value?`card agents many`:`card agents`,"aria-labelledby":`agents`,children:[P(`h2`,{id:`agents`,children:[G(`agents.title`),` `,P(`span`,{children:G(`agents.signedIn`,{count:n})})]}),l.value&&P(`div`,{class:`group`,children:P(`input`,{type:`search`,class:`field`,"aria-label":G(`agents.find`),placeholder:G(`agents.find`),value:r.value,onInput:({currentTarget:e})=>r.value=e.value})}),s.length===0&&P(`p`,{class:`none`,children:i?o:G(`agents.none`)}),s.map(([e,n])=>P(`div`,{class:`group`,children:[P(`h3`,{children:[G(`agents.${e}`),` `,P(`span`,{children:n.length})]}),P(`ul`,{class:e===`look`?`one`:``,children:n.map(n=>P(lr,{row:n,group:e,supervisor:t},n.agent))})]},e)),le()&&P(cr,{})]})}
function cr(){let e=W(()=>new ct(()=>lt(`GET /v1/inbox/counts`,{})),[])
;v(()=>()=>e.cancel(),[]);
let t=e.data.value?.agents
;return P(`details`,{class:`group`,onToggle:({currentTarget:t})=>t.open&&void e.load(),children:[P(`summary`,{children:G(`agents.assigned`)}),!t?.length&&P(`p`,{class:`soft`,children:e.problem.value?ot(e.problem.value):G(t?`agents.noneAssigned`:`board.waits`)}),P(`ul`,{class:`one`,children:t?.map(({agent:e,open:t,snoozed:n})=>P(`li`,{children:[P(`a`,{class:`link`,href:O({view:`mine`,agent:e}),children:A(e)}),P(`span`,{class:`end soft`,children:G(`agents.counts`,{open:t,snoozed:n})})]},e))})]})}
function lr({row:t,group:n,supervisor:r}){let{agent:i,nick:a,busy:o,capacity:s,reason:c,since:l}=t
,u=r.followed.value.includes(i)
,p=C(a)
,m=en(t)
,h=t.state===`ready`?`not_ready`:`ready`
,g=w(t.skills)
;return P(`li`,{children:[P(`button`,{type:`button`,class:`link`,"aria-pressed":u,title:G(u?`agents.unfollow`:`agents.follow`,{name:p}),onClick:()=>u?r.unfollow(i):r.follow(i),children:[P(`span`,{class:`cut`,dir:`auto`,children:a}),P(ne,{size:`small`})]}),n===`look`&&P(`span`,{class:`soft cut grow`,children:G(`agents.lost`,{count:o})}),n===`away`&&P(`span`,{class:`soft cut grow`,children:c===`no_answer`?G(`agents.noAnswer`):c}),n===`away`&&m===0?P(`span`,{class:`end soft`,children:l?e(oe(l)):``}):P(`a`,{class:`load end`,title:G(`agents.listOf`,{name:p}),href:O({view:`mine`,agent:i}),children:[P(`span`,{class:`full`,style:{"--t":s?Math.min(1,m/s):1}}),G(`agents.load`,{busy:m,capacity:s})]}),n!==`look`&&d()&&P(f,{label:G(`agents.actions`,{name:p}),icon:B,children:[g&&P(`p`,{class:`soft`,children:G(`agents.skills`,{skills:g})}),P(F,{bare:!0,onClick:()=>void r.setAgentState(i,p,h),children:G(`agents.${h}`)})]})]})}
function ur({board:e}){let t=[...e.waiting,...e.open.filter(sn)].filter(({overdue:e})=>e).length
;return P(`div`,{role:`alert`,class:t?`news bad`:`news`,children:[t>0&&P(`span`,{class:`grow`,children:G(`overdue.count`,{count:t})}),t>0&&P(`a`,{class:`button low`,href:O({view:`open`,state:`overdue`}),children:G(`overdue.show`)})]})}
function dr(e,t,n){let r=new Map(t.map(e=>[n(e),e]))
;return[...e.map(e=>{let t=r.get(n(e))
;return r.delete(n(e)),{row:t??e,gone:t===void 0}}),...[...r.values()].map(e=>({row:e,gone:!1}))]}
function ei(e,t,n=``){let r=b(!1)
,i=h(e)
,a=h(n)
,o=a.current===n
;a.current=n;
let s=r.value&&o?dr(i.current,e,t):e.map(e=>({row:e,gone:!1}))
;i.current=s.map(({row:e})=>e);
let c=e=>()=>r.value=e
;return{list:s,hands:{onPointerEnter:c(!0),onPointerLeave:c(!1),onFocusIn:({target:e})=>{e.matches(`:focus-visible`)&&(r.value=!0)
},onFocusOut:({currentTarget:e,relatedTarget:t})=>{let n=e
;!n.contains(t)&&!n.matches(`:hover`)&&(r.value=!1)
}}}}
function ti({queues:e,trend:t}){let{list:n,hands:r}=ei(nn(e),({queue:e})=>e)
;return P(`section`,{class:`card`,"aria-labelledby":`queues`,children:[P(`h2`,{id:`queues`,children:[G(`queues.title`),` `,P(`span`,{children:G(`queues.order`)})]}),e.length===0?P(`p`,{class:`none`,children:G(`queues.none`)}):P(`table`,{class:`queues`,...r,children:[P(`thead`,{children:P(`tr`,{children:[P(`th`,{scope:`col`,children:P(`span`,{class:`unseen`,children:G(`queues.name`)})}),P(`th`,{scope:`col`,class:`n`,children:G(`queues.line`)}),P(`th`,{scope:`col`,class:`n`,children:G(`queues.longest`)}),P(`th`,{scope:`col`,class:`n estimate`,children:G(`queues.estimate`)}),P(`th`,{scope:`col`,class:`hour`,children:G(`queues.hour`)}),P(`th`,{scope:`col`,class:`n`,children:G(`queues.room`)}),P(`th`,{scope:`col`,class:`n`,children:G(`queues.staffed`)})]})}),P(`tbody`,{children:n.map(({row:e})=>P(ni,{row:e,trend:t},e.queue))})]})]})}
function ni({row:n,trend:r}){let{queue:i,waiting:a,longest_since:o,ready:s,staffed:c}=n
,l=H(o)
,u=t(i)
;return P(`tr`,{class:l.heat,children:[P(`th`,{scope:`row`,children:[P(`span`,{class:`tide ${l.heat}`,style:{"--t":l.part}}),P(`a`,{class:`link cut`,dir:`auto`,title:G(`queues.show`,{queue:u}),href:O({view:`open`,queue:i}),children:u})]}),P(`td`,{class:`n`,children:a}),P(`td`,{class:`n time`,children:o?e(l.seconds):`–`}),P(`td`,{class:`n estimate`,children:a>0&&typeof n.wait_s==`number`?e(n.wait_s):`–`}),P(`td`,{class:`hour`,children:P(ii,{counts:tn(r,i,k.value)})}),P(`td`,{class:`n ${a>0&&s===0?`bad`:``}`,children:s}),P(`td`,{class:`n`,children:c})]})}
var q=110
,ri=20
;function ii({counts:e}){let t=Math.max(0,...e.map(e=>e??0))
,n=q/(e.length-1)
,r=(e,r)=>`${(r*n).toFixed(1)} ${(18-e/Math.max(4,t)*16).toFixed(1)}`
,i=e.map((t,n)=>t===void 0?``:`${e[n-1]===void 0?`M`:`L`}${r(t,n)}`).join(``)
;return P(`svg`,{class:`spark`,viewBox:`0 0 ${q} ${ri}`,role:`img`,"aria-label":G(`queues.hourIs`,{most:t}),children:P(`path`,{d:i})})}
function ai({chat:e,socket:t,name:n}){let r=e.summary.value.mode===`open`
,i=b(`all`)
,a=r?i.value:`staff`
,o=C(n)
;return P(nr,{class:a===`staff`?`whispers`:``,draft:e.draft(a),label:a===`staff`?G(`write.coach`,{name:o}):D(`write.label`),hint:a===`staff`?G(`write.coach`,{name:o}):D(`write.hint`),onSend:t=>e.model.send(t,{audience:a}),onTyping:n=>{a===`all`&&t.send({op:`typing`,session:e.session,on:n})
},before:r&&P(`fieldset`,{class:`switch`,children:[P(`legend`,{class:`unseen`,children:G(`write.to`)}),[`all`,`staff`].map(t=>P(`label`,{children:[P(`input`,{type:`radio`,name:`to-${e.session}`,checked:a===t,onChange:()=>i.value=t}),t===`staff`&&P(ce,{size:`small`}),P(`span`,{class:`cut`,children:t===`staff`?G(`write.toColleagues`):G(`write.toCustomer`,{name:o})})]},t))]}),after:P(F,{type:`submit`,primary:!0,iconLabel:D(`write.send`),icon:L,class:`send`})},a)}
var oi=[`unseen`,`coach`,`open`]
,si={join:`seat.part`,leave:`seat.part`}
;function ci({chat:n,supervisor:i}){let{model:a}=n
,o=n.summary.value
,s=re(o.nick,n.session)
,c=H(o.waitingSince)
,l=a.events.value.length===0
,u=o.queue?t(o.queue):o.service&&ie(o.service)
,d=o.agent===i.me
;return P(`article`,{class:`seat`,"aria-label":G(`seat.title`,{name:C(s)}),children:[P(`header`,{class:`tide ${c.heat}`,style:{"--t":c.part},children:[P(`h3`,{class:`cut`,dir:`auto`,children:l?G(`seat.loads`):s}),P(ln,{channel:o.channel}),P(`span`,{class:`soft cut grow small-text`,children:[u,o.agent&&G(`people.with`,{agent:C(A(o.agent))})].filter(Boolean).join(` · `)}),o.waitingSince&&P(`span`,{class:`time`,title:G(`seat.waits`,{time:e(c.seconds)}),children:e(c.seconds)}),!o.isClosed&&!l&&P(ui,{chat:n,name:s,supervisor:i}),P(F,{bare:!0,small:!0,iconLabel:G(`seat.leave`),icon:r,onClick:()=>i.leave(n)})]}),P(un,{model:a,canWrite:o.mode===`open`&&!o.isClosed,children:[P(tr,{model:a}),P(er,{model:a,explain:j,describeWrite:e=>dn(e)??G(si[e.frame.op]??`seat.more`),onEdit:(e,{frame:t})=>{let r=n.draft(t.audience===`staff`?`staff`:`all`)
;r.value=r.value?`${e}
${r.value}`:e
}})]}),o.isClosed?P(`p`,{class:`under`,children:G(`seat.over`)}):P(`footer`,{children:[d?P(`p`,{class:`under`,children:[G(`seat.yours`),` `,P(`a`,{..._(`watch`,`inbox`),children:G(`seat.desk`)})]}):P(li,{chat:n,supervisor:i}),(o.mode===`coach`||o.mode===`open`)&&P(ai,{chat:n,socket:i.socket,name:s})]})]})}
function li({chat:e,supervisor:t}){let{mode:n}=e.summary.value
;return P(`fieldset`,{class:`switch`,children:[P(`legend`,{class:`unseen`,children:G(`seat.part`)}),oi.map(r=>P(`label`,{children:[P(`input`,{type:`radio`,name:`part-${e.session}`,checked:n===r,onChange:()=>t.join(e,r)}),G(`seat.${r}`)]},r))]})}
function ui({chat:{session:e,summary:t},name:n,supervisor:r}){let{take:i}=r
,a=i.wanted.value.has(e)
;return P(f,{label:G(`seat.more`),icon:B,children:[P(F,{bare:!0,onClick:()=>r.dialog.value={what:`hand`,session:e,name:n},children:G(`act.hand`)}),t.value.agent!==r.me&&(a||i.isPossible)&&P(F,{bare:!0,disabled:a,onClick:()=>void i.go(e,t.value.agent||null),children:G(a?`act.taking`:`act.take`)}),P(F,{bare:!0,onClick:()=>r.dialog.value={what:`routing`,session:e,name:n},children:G(`act.routingLong`)}),P(F,{bare:!0,onClick:()=>r.dialog.value={what:`close`,session:e,name:n},children:G(`act.close`)})]})}
function di({supervisor:e}){let t=e.chats.value
,n=t.filter(({summary:e})=>e.value.isOver).length
,r=e.followed.value.filter(e=>!t.some(({followed:t})=>t===e))
;return P(`section`,{class:`seats`,"aria-label":G(`seats.title`),children:[(e.followed.value.length>0||n>0)&&P(`header`,{children:[e.followed.value.map(t=>P(`span`,{class:`chip`,children:[G(`seats.of`,{name:C(A(t))}),P(`button`,{type:`button`,class:`link`,"aria-label":G(`agents.unfollow`,{name:A(t)}),onClick:()=>e.unfollow(t),children:G(`seats.stop`)})]},t)),P(`span`,{class:`grow`}),n>0&&P(F,{bare:!0,small:!0,onClick:()=>e.dismissEnded(),children:G(`seats.clear`,{count:n})})]}),P(`div`,{class:`grid`,children:[t.map(t=>P(ci,{chat:t,supervisor:e},t.session)),r.map(e=>P(`p`,{class:`seat none`,children:G(`seats.quiet`,{name:C(A(e))})},e))]})]})}
var J={nick:``,customer:0,service:``,channel:``,queue:``,agent:``,mode:`none`,ownParty:0,waitingSince:``,isClosed:!1,isOver:!1}
,ea={all:`open`,staff:`coach`,supervisors:`unseen`}
;function Y(e,t,n){switch(t.type){case`created`:return{...e,service:t.service,channel:t.channel??``};case`joined`:{let{party:r,role:i,nick:a=``,agent:o,audience:s=`all`}=t.party
;return i===`customer`?{...e,nick:a,customer:r}:o===n?{...e,ownParty:r,mode:ea[String(s)]??`open`}:e}case`left`:return t.party===e.ownParty?{...e,ownParty:0,mode:`none`}:e;case`attachment_pending`:case`message`:return t.by===e.customer&&t.by?{...e,waitingSince:e.waitingSince||t.at}:t.audience===`all`&&(t.by!==void 0||t.external)?{...e,waitingSince:``}:e;case`notice`:return t.kind===`nick`&&t.by===e.customer?{...e,nick:t.nick??e.nick}:e;case`queued`:return{...e,queue:t.queue,agent:``,waitingSince:e.waitingSince||t.since||t.at};case`assigned`:return{...e,agent:t.agent};case`concluded`:return t.agent===e.agent?{...e,agent:``}:e;case`closed`:return{...e,isClosed:!0,waitingSince:``};case`stopped`:return{...e,isClosed:!0,isOver:!0,mode:`none`,waitingSince:``};default:return t.type,e}}
var X=class{constructor(e,{socket:t,store:n,me:r,followed:i=``}){this.next=J,this.session=e,this.store=n,this.followed=i,this.model=t.open(e,{serverResumes:i!==``,onEvent:e=>{this.next=Y(this.next,e,r)
}}),this.summary=g(()=>this.model.events.value.length?this.next:J)
}
draft(e){return se(this.store,`session.${this.session}.draft.${e}`)}
join(e){let{thread:t}=this.model
;this.summary.value.ownParty&&t.post({op:`leave`,then:`keep`}),t.post({op:`join`,as:`supervisor`,audience:{unseen:`supervisors`,coach:`staff`,open:`all`}[e]})
}
}
,ta=3e4
,na=class{constructor(e){this.own=T(null),this.wanted=T(new Set),this.before=null,this.supervisor=e
}
get isPossible(){let{capacity:e=0,busy:t=0,load:n=t}=this.own.value??{}
;return n+this.wanted.value.size<e}
async go(e,t){this.want(e,!0),await(d()?this.pull(e,t):this.transferToSelf(e))
}
async pull(e,t){await this.supervisor.report(G(`take.done`),async()=>{let n={id:V(),...t?{from:t}:{}}
;await R(`POST /v1/sessions/{session}/pull`,{path:{session:e},body:n}),this.supervisor.monitor(e)
}),this.want(e,!1)
}
async transferToSelf(e){await this.supervisor.report(G(`take.comes`),async()=>{try{let t={id:V(),agent:this.supervisor.me}
;await R(`POST /v1/sessions/{session}/transfer`,{path:{session:e},body:t}),await this.ready()
}catch(t){throw this.want(e,!1),t}setTimeout(()=>this.givesUp(e),ta)
})
}
receive({agent:e,offer:t}){e&&(this.own.value=e),t&&!d()&&this.answer(t)
}
async answer({reservation:e,session:t}){let n=this.wanted.value.has(t)
;if(!n&&!this.before)return;let r={path:{reservation:e},body:{id:V(),session:t}}
;if(!n)return void R(`POST /v1/offers/{reservation}/decline`,r).catch(()=>null);await this.supervisor.report(G(`take.done`),()=>R(`POST /v1/offers/{reservation}/accept`,r)),this.supervisor.monitor(t),this.want(t,!1)
}
givesUp(e){this.wanted.value.has(e)&&(this.want(e,!1),this.supervisor.feedback.value={text:G(`take.late`),isError:!0})
}
want(e,t){let n=new Set(this.wanted.value)
;t?n.add(e):n.delete(e),this.wanted.value=n,n.size===0&&this.back()
}
async ready(){let{value:e}=this.own
;e&&e.state!==`ready`&&!this.before&&(this.before=e.reason?{reason:e.reason}:{},await R(`POST /v1/agents/me/state`,{body:{id:V(),state:`ready`}}))
}
async back(){let{before:e}=this
;this.before=null,e&&await R(`POST /v1/agents/me/state`,{body:{id:V(),...e,state:`not_ready`}}).catch(()=>null)
}
}
,Z=200
,Q=new at(`sessionStorage`,`holdfast.watch.`)
,ra=class{constructor(e){this.board=T(null),this.chats=T([]),this.followed=T(Q.get(`followed`)??[]),this.feedback=T(null),this.dialog=T(null),this.trends=new on(Q),this.isUnsupported=T(!1),this.stopTrends=()=>{},this.boardRequestId=``,this.followRequests=new Map,this.me=e.agent,this.socket=new te(e,{store:Q,onFrame:e=>this.receive(e),onConnect:()=>this.onConnect()}),this.take=new na(this)
}
start(){let e=g(()=>Math.floor(k.value/6e4))
;this.stopTrends=y(()=>{this.board.value&&this.trends.add(this.board.value.queues,e.value*6e4)
});
for(let e
 of Q.get(`seats`)??[])this.monitor(e);
let{monitor:t}=U.peek()
;t&&(this.monitor(t),o({monitor:``})),this.socket.start()
}
stop(){this.stopTrends(),this.socket.stop()
}
monitor(e){if(this.chats.value.some(t=>t.session===e))return;let t=new X(e,{socket:this.socket,store:Q,me:this.me})
;this.setChats([...this.chats.value,t]);
let n=y(()=>{t.model.events.value.length&&setTimeout(()=>this.enter(t,n),Z)
})
}
enter(e,t,n=`none`){t();
let{mode:r,agent:i,isClosed:a}=e.summary.value
;r===`none`&&i!==this.me&&!a&&this.chats.value.includes(e)&&e.model.outbox.value.length===0&&e.join(n===`none`?`unseen`:n)
}
join(e,t){e.followed=``,this.socket.adopt(e.session),this.setChats(this.chats.value),e.join(t)
}
leave(e){let{ownParty:t,agent:n}=e.summary.value
;if(this.drop(e.session),!t||n===this.me)return;let r={id:V(),then:`keep`}
;R(`POST /v1/sessions/{session}/leave`,{path:{session:e.session},body:r}).catch(()=>null)
}
follow(e){this.followed.value.includes(e)||(this.setFollowed([...this.followed.value,e]),this.requestFollow(e))
}
requestFollow(e){let t=V()
;this.followRequests.set(t,e),this.socket.send({op:`follow`,id:t,what:`agent:${e}`})
}
unfollow(e){this.setFollowed(this.followed.value.filter(t=>t!==e)),this.socket.send({op:`unfollow`,id:V(),what:`agent:${e}`});
for(let t
 of this.chats.value)t.followed===e&&this.drop(t.session)
}
dismissEnded(){for(let e
 of this.chats.value)e.summary.value.isOver&&this.drop(e.session)
}
async transfer(e,t,n,r=``){await this.report(G(`done.handed`,{name:C(n)}),async()=>{let n={session:e}
;r&&await R(`POST /v1/sessions/{session}/notes`,{path:n,body:{id:V(),text:r}}),await R(`POST /v1/sessions/{session}/transfer`,{path:n,body:{id:V(),...t}})
})
}
async close(e){let t={path:{session:e},body:{id:V()}}
;await this.report(G(`done.closed`),()=>R(`POST /v1/sessions/{session}/close`,t))
}
async setAgentState(e,t,n){let r={path:{agent:e},body:{id:V(),state:n}}
;await this.report(G(`done.${n}`,{name:t}),()=>R(`POST /v1/agents/{agent}/state`,r))
}
async report(e,t){try{await t(),this.feedback.value={text:e,isError:!1}
}catch(e){if(!(e instanceof st))throw e;this.feedback.value={text:j(e.details),isError:!0}
}}
onConnect(){S(),this.boardRequestId=V(),this.socket.send({op:`follow`,id:this.boardRequestId,what:`board`}),this.followRequests.clear();
for(let e
 of this.followed.value)this.requestFollow(e)
}
receive(e){let{board:t,followed:n,refused:r}=e
;t&&(this.board.value=t,this.refreshChoices(t)),n?.over?this.onFollowEnded(n.session,n.agent):n&&!this.chats.value.some(({session:e})=>e===n.session)&&this.setChats([...this.chats.value,new X(n.session,{socket:this.socket,store:Q,me:this.me,followed:n.agent})]),t?this.isUnsupported.value=!1:r&&r.id===this.boardRequestId?this.isUnsupported.value=!0:r&&this.onRejected(r),this.take.receive(e)
}
onRejected(e){let t=this.followRequests.get(e.id??``)
;t&&this.setFollowed(this.followed.value.filter(e=>e!==t)),this.feedback.value={text:j(e),isError:!0}
}
refreshChoices({queues:e}){let t=new Set(s.value?.queues.map(({queue:e})=>e))
;s.value&&e.some(({queue:e})=>!t.has(e))&&S()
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
;function ia({who:e}){let t=W(()=>new ra(e),[])
;v(()=>(t.start(),()=>t.stop()),[]);
let n=t.board.value
,r=t.chats.value.length>0||t.followed.value.length>0
;return P(m,{page:`watch`,socket:t.socket,status:P(la,{supervisor:t}),children:[P(`main`,{class:`page ${r?`watching`:``}`,children:[P(`header`,{children:[P(`h1`,{children:G(`title`)}),P(oa,{}),P(sa,{}),P(`span`,{class:`grow`}),P(`a`,{class:`button bare low`,href:O({view:`open`,unit:U.value.unit??``}),children:[P(I,{}),G(`conversations`)]}),P(`a`,{class:`button bare low`,href:function(){let e=U.value.unit
;return`${ue(`watch/wall`)}?${new URLSearchParams({...e?{unit:e}:{},limit:String(N.value)})}`}(),target:`_blank`,rel:`noopener opener`,children:[P(a,{}),G(`wall.open`)]})]}),P(ca,{supervisor:t}),de.value?n?P(aa,{supervisor:t,board:n}):P(ua,{isOld:t.isUnsupported.value}):P(da,{})]}),P(rr,{supervisor:t})]})}
function aa({supervisor:e,board:t}){let n=e.trends.trend.value
,r=cn(t,U.value.unit??``)
,i=e.chats.value.length>0||e.followed.value.length>0
;return P(z,{children:[t.partial&&P(`p`,{class:`notice`,role:`status`,children:G(`board.partial`)}),P(ur,{board:t}),P(rn,{board:r,trend:n}),P(`div`,{class:`split`,children:[P(`div`,{class:`stack`,children:[P(ti,{queues:r.queues,trend:n}),t.unattended!==void 0&&P(dt,{board:t}),i&&P(K,{agents:r.agents,supervisor:e})]}),i?P(di,{supervisor:e}):P(K,{agents:r.agents,supervisor:e})]})]})}
function oa(){let e=s.value?.units??[]
;if(e.length<2)return null;let t=G(`filter.unit`)
;return P(`select`,{class:`pick`,"aria-label":t,title:t,value:U.value.unit??``,onChange:({currentTarget:e})=>o({unit:e.value}),children:[P(`option`,{value:``,children:G(`filter.units`)}),e.map(({unit:e,title:t})=>P(`option`,{value:e,children:t||e},e))]})}
function sa(){let t=G(`filter.limit`)
,n=[...new Set([...it,N.value])].sort((e,t)=>e-t)
;return P(`select`,{class:`pick`,"aria-label":t,title:t,value:N.value,onChange:({currentTarget:e})=>{et(Number(e.value)),o({limit:``})
},children:n.map(t=>P(`option`,{value:t,children:G(`filter.limitIs`,{time:e(t)})},t))})}
function ca({supervisor:e}){let t=e.feedback.value
,n=b(0)
;return x(()=>{e.feedback.value&&(n.value=k.peek())
}),x(()=>{k.value-n.value>8e3&&e.feedback.peek()?.isError===!1&&(e.feedback.value=null)
}),P(`div`,{role:t?.isError?`alert`:`status`,class:`news ${t?.isError?`bad`:``}`,children:t&&P(z,{children:[P(`span`,{class:`grow`,children:t.text}),P(F,{bare:!0,small:!0,iconLabel:G(`news.away`),icon:r,onClick:()=>e.feedback.value=null})]})})}
function la({supervisor:e}){let t=e.take.own.value?.busy??0
;return P(`span`,{children:t?G(`status.own`,{count:t}):G(`status.watch`)})}
var ua=({isOld:e})=>P(`p`,{class:`empty`,role:`status`,children:G(e?`board.old`:`board.waits`)})
,da=()=>P(`div`,{class:`empty`,children:[P(`h2`,{children:G(`need.supervisor`)}),P(`p`,{children:G(`need.how`)}),P(`a`,{..._(`watch`,`inbox`),children:G(`seat.desk`)})]})
,$=document.getElementById(`page`)
;await n(navigator.languages,rt),$&&ee(P(function(){let e=p.value
;return e?P(ia,{who:e},e.agent):P(i,{})},{}),$);
