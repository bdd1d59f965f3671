import{$ as e,$n as t,B as n,C as r,D as i,E as a,En as o,Et as s,Fn as c,G as l,Gr as u,Hn as d,Hr as f,I as p,In as m,Jn as h,Jr as g,K as ee,Kr as _,Kt as te,Ln as v,Lr as y,Mn as b,O as ne,P as re,Pn as ie,Pr as x,Q as S,S as C,Tn as w,Tt as T,Un as E,V as ae,Vr as D,Y as oe,Yt as se,Z as ce,Zr as O,_ as le,b as ue,br as de,ct as k,dn as et,dr as tt,dt as nt,er as rt,fr as it,g as A,gr as j,h as at,mt as M,ni as N,nn as P,nr as F,ot as I,qr as L,qt as ot,ri as st,sr as ct,st as lt,ti as R,tt as z,ut,v as B,vn as dt,w as V,xt as H,z as en,zn as U,zr as tn,zt as W}from"./shared.js";import{t as nn}from"./Routing.js";import{a as rn,c as an,i as on,l as sn,n as cn,o as ln,r as un,s as dn,t as er,u as G}from"./board.js";import{V as tr,a as nr,o as rr}from"./channels.js";import{h as ir,m as ar,x as or}from"./talk.js";var K=[`state`,`queue`,`service`,`agent`,`text`]
,sr=[`unit`,`limit`]
,cr=new Map([[`open`,`active`],[`after`,`wrap_up`]])
;function lr({supervisor:e}){let t=e.dialog.value
;return t?t.what===`routing`?w(nn,{...t,onClose:()=>e.dialog.value=null}):t.what===`hand`?w(dr,{asks:t,supervisor:e},t.session):w(ei,{asks:t,supervisor:e}):null}
function ur(){let e=b.value?.queues??[]
,t=b.value?.agents??[]
;return[...e.map(({queue:e})=>({value:`queue ${e}`,label:U(e),group:G(`hand.queue`)})),...t.map(e=>({value:`agent ${e.agent}`,label:ue(e),hint:e.queues.map(U).join(`, `),group:G(`hand.colleague`)}))]}
function dr({asks:{session:e,name:t},supervisor:n}){let r=D(``)
,i=D(``)
,o=C(()=>[r.value.trim()])
,c=ur()
,l=()=>n.dialog.value=null
,u=t=>{let r=new FormData(t)
,a=String(r.get(`target`)??``).trim()
,o=ne(c,a)
;if(!o){i.value=G(`hand.unknown`,{name:y(a)});
return}let[s=``,u=``]=o.value.split(/ (.*)/s)
;l(),n.transfer(e,s===`agent`?{agent:u}:{queue:u},o.label,String(r.get(`word`)??``).trim())
}
,d=G(`hand.title`,{name:y(t)})
;return w(H,{label:d,class:`ask`,onClose:l,children:w(`form`,{onSubmit:e=>{e.preventDefault(),u(e.currentTarget)
},children:[w(`h2`,{children:d}),w(a,{name:`target`,label:G(`hand.to`),empty:o,choices:c,text:r.value,onText:e=>{r.value=e,i.value=``
},trouble:i.value}),w(s,{label:G(`hand.note`),name:`word`,lines:2}),w(`div`,{class:`row`,children:[w(T,{type:`submit`,primary:!0,children:G(`hand.go`)}),w(T,{onClick:l,children:G(`dialog.cancel`)})]})]})})}
function ei({asks:{session:e,name:t},supervisor:n}){let r=()=>n.dialog.value=null
,i=G(`close.title`,{name:y(t)})
;return w(H,{label:i,class:`ask`,onClose:r,children:w(`form`,{onSubmit:t=>{t.preventDefault(),r(),n.close(e)
},children:[w(`h2`,{children:i}),w(`p`,{children:G(`close.what`)}),w(`div`,{class:`row`,children:[w(T,{type:`submit`,primary:!0,children:G(`act.close`)}),w(T,{onClick:r,children:G(`dialog.cancel`)})]})]})})}
function ti(e,t,n){let r=new Map(e.map(e=>[e.agent,e]))
,a=(b.value?.agents??[]).filter(({units:e})=>!n||e.includes(n)).map(e=>({one:e,value:e.agent,label:e.nick,hint:[E(e.skills),...e.queues.map(U)].join(` `)}))
;return i(a,t).map(({one:e})=>r.get(e.agent)??{...e,busy:e.load,reason:null,since:null})}
function q({agents:e,supervisor:t}){let n=e.filter(({state:e})=>e===`ready`||e===`not_ready`).length
,r=D(``)
,[i,a]=[m.value?r.value.trim():``,V.value.unit??``]
,o=C(()=>i?[i]:[],a,!0)
,s=[...ln(i?ti(e,i,a):e)].filter(([,e])=>e.length>0)
;return w(`section`,{class:m.value?`card agents many`:`card agents`,"aria-labelledby":`agents`,children:[w(`h2`,{id:`agents`,children:[G(`agents.title`),` `,w(`span`,{children:G(`agents.signedIn`,{count:n})})]}),m.value&&w(`div`,{class:`group`,children:w(`input`,{type:`search`,class:`field`,"aria-label":G(`agents.find`),placeholder:G(`agents.find`),value:r.value,onInput:({currentTarget:e})=>r.value=e.value})}),s.length===0&&w(`p`,{class:`none`,children:i?o:G(`agents.none`)}),s.map(([e,n])=>w(`div`,{class:`group`,children:[w(`h3`,{children:[G(`agents.${e}`),` `,w(`span`,{children:n.length})]}),w(`ul`,{class:e===`look`?`one`:``,children:n.map(n=>w(ri,{row:n,group:e,supervisor:t},n.agent))})]},e)),ie()&&w(ni,{})]})}
function ni(){let e=g(()=>new ut(()=>h(`GET /v1/inbox/counts`,{})),[])
;R(()=>()=>e.cancel(),[]);
let t=e.data.value?.agents
;return w(`details`,{class:`group`,onToggle:({currentTarget:t})=>t.open&&void e.load(),children:[w(`summary`,{children:G(`agents.assigned`)}),!t?.length&&w(`p`,{class:`soft`,children:e.problem.value?nt(e.problem.value):G(t?`agents.noneAssigned`:`board.waits`)}),w(`ul`,{class:`one`,children:t?.map(({agent:e,open:t,snoozed:n})=>w(`li`,{children:[w(`a`,{class:`link`,href:S({view:`mine`,agent:e}),children:o(e)}),w(`span`,{class:`end soft`,children:G(`agents.counts`,{open:t,snoozed:n})})]},e))})]})}
function ri({row:e,group:t,supervisor:n}){let{agent:r,nick:i,busy:a,capacity:o,reason:s,since:l}=e
,u=n.followed.value.includes(r)
,d=y(i)
,f=an(e)
,m=e.state===`ready`?`not_ready`:`ready`
,h=E(e.skills)
;return w(`li`,{children:[w(`button`,{type:`button`,class:`link`,"aria-pressed":u,title:G(u?`agents.unfollow`:`agents.follow`,{name:d}),onClick:()=>u?n.unfollow(r):n.follow(r),children:[w(`span`,{class:`cut`,dir:`auto`,children:i}),w(te,{size:`small`})]}),t===`look`&&w(`span`,{class:`soft cut grow`,children:G(`agents.lost`,{count:a})}),t===`away`&&w(`span`,{class:`soft cut grow`,children:s===`no_answer`?G(`agents.noAnswer`):s}),t===`away`&&f===0?w(`span`,{class:`end soft`,children:l?k(lt(l)):``}):w(`a`,{class:`load end`,title:G(`agents.listOf`,{name:d}),href:S({view:`mine`,agent:r}),children:[w(`span`,{class:`full`,style:{"--t":o?Math.min(1,f/o):1}}),G(`agents.load`,{busy:f,capacity:o})]}),t!==`look`&&c()&&w(p,{label:G(`agents.actions`,{name:d}),icon:P,children:[h&&w(`p`,{class:`soft`,children:G(`agents.skills`,{skills:h})}),w(T,{bare:!0,onClick:()=>void n.setAgentState(r,d,m),children:G(`agents.${m}`)})]})]})}
function ii({board:e}){let t=[...e.waiting,...e.open.filter(dn)].filter(({overdue:e})=>e).length
;return w(`div`,{role:`alert`,class:t?`news bad`:`news`,children:[t>0&&w(`span`,{class:`grow`,children:G(`overdue.count`,{count:t})}),t>0&&w(`a`,{class:`button low`,href:S({view:`open`,state:`overdue`}),children:G(`overdue.show`)})]})}
function ai(e,t,n){let r=new Map(t.map(e=>[n(e),e]))
;return[...e.map(e=>{let t=r.get(n(e))
;return r.delete(n(e)),{row:t??e,gone:t===void 0}}),...[...r.values()].map(e=>({row:e,gone:!1}))]}
function oi(e,t,n=``){let r=D(!1)
,i=O(e)
,a=O(n)
,o=a.current===n
;a.current=n;
let s=r.value&&o?ai(i.current,e,t):e.map(e=>({row:e,gone:!1}))
;i.current=s.map(({row:e})=>e);
let c=e=>()=>r.value=e
;return{list:s,hands:{onPointerEnter:c(!0),onPointerLeave:c(!1),onFocusIn:({target:e})=>{e.matches(`:focus-visible`)&&(r.value=!0)
},onFocusOut:({currentTarget:e,relatedTarget:t})=>{let n=e
;!n.contains(t)&&!n.matches(`:hover`)&&(r.value=!1)
}}}}
function si({queues:e,trend:t}){let{list:n,hands:r}=oi(sn(e),({queue:e})=>e)
;return w(`section`,{class:`card`,"aria-labelledby":`queues`,children:[w(`h2`,{id:`queues`,children:[G(`queues.title`),` `,w(`span`,{children:G(`queues.order`)})]}),e.length===0?w(`p`,{class:`none`,children:G(`queues.none`)}):w(`table`,{class:`queues`,...r,children:[w(`thead`,{children:w(`tr`,{children:[w(`th`,{scope:`col`,children:w(`span`,{class:`unseen`,children:G(`queues.name`)})}),w(`th`,{scope:`col`,class:`n`,children:G(`queues.line`)}),w(`th`,{scope:`col`,class:`n`,children:G(`queues.longest`)}),w(`th`,{scope:`col`,class:`n estimate`,children:G(`queues.estimate`)}),w(`th`,{scope:`col`,class:`hour`,children:G(`queues.hour`)}),w(`th`,{scope:`col`,class:`n`,children:G(`queues.room`)}),w(`th`,{scope:`col`,class:`n`,children:G(`queues.staffed`)})]})}),w(`tbody`,{children:n.map(({row:e})=>w(ci,{row:e,trend:t},e.queue))})]})]})}
function ci({row:e,trend:t}){let{queue:n,waiting:r,longest_since:i,ready:a,staffed:o}=e
,s=B(i)
,c=U(n)
;return w(`tr`,{class:s.heat,children:[w(`th`,{scope:`row`,children:[w(`span`,{class:`tide ${s.heat}`,style:{"--t":s.part}}),w(`a`,{class:`link cut`,dir:`auto`,title:G(`queues.show`,{queue:c}),href:S({view:`open`,queue:n}),children:c})]}),w(`td`,{class:`n`,children:r}),w(`td`,{class:`n time`,children:i?k(s.seconds):`–`}),w(`td`,{class:`n estimate`,children:r>0&&typeof e.wait_s==`number`?k(e.wait_s):`–`}),w(`td`,{class:`hour`,children:w(ui,{counts:on(t,n,I.value)})}),w(`td`,{class:`n ${r>0&&a===0?`bad`:``}`,children:a}),w(`td`,{class:`n`,children:o})]})}
var J=110
,li=20
;function ui({counts:e}){let t=Math.max(0,...e.map(e=>e??0))
,n=J/(e.length-1)
,r=(e,r)=>`${(r*n).toFixed(1)} ${(18-e/Math.max(4,t)*16).toFixed(1)}`
,i=e.map((t,n)=>t===void 0?``:`${e[n-1]===void 0?`M`:`L`}${r(t,n)}`).join(``)
;return w(`svg`,{class:`spark`,viewBox:`0 0 ${J} ${li}`,role:`img`,"aria-label":G(`queues.hourIs`,{most:t}),children:w(`path`,{d:i})})}
function di({chat:e,socket:t,name:n}){let r=e.summary.value.mode===`open`
,i=D(`all`)
,a=r?i.value:`staff`
,o=y(n)
;return w(or,{class:a===`staff`?`whispers`:``,draft:e.draft(a),label:a===`staff`?G(`write.coach`,{name:o}):x(`write.label`),hint:a===`staff`?G(`write.coach`,{name:o}):x(`write.hint`),onSend:t=>e.model.send(t,{audience:a}),onTyping:n=>{a===`all`&&t.send({op:`typing`,session:e.session,on:n})
},before:r&&w(`fieldset`,{class:`switch`,children:[w(`legend`,{class:`unseen`,children:G(`write.to`)}),[`all`,`staff`].map(t=>w(`label`,{children:[w(`input`,{type:`radio`,name:`to-${e.session}`,checked:a===t,onChange:()=>i.value=t}),t===`staff`&&w(ot,{size:`small`}),w(`span`,{class:`cut`,children:t===`staff`?G(`write.toColleagues`):G(`write.toCustomer`,{name:o})})]},t))]}),after:w(T,{type:`submit`,primary:!0,iconLabel:x(`write.send`),icon:et,class:`send`})},a)}
var ea=[`unseen`,`coach`,`open`]
,ta={join:`seat.part`,leave:`seat.part`}
;function na({chat:e,supervisor:t}){let{model:n}=e
,r=e.summary.value
,i=re(r.nick,e.session)
,a=B(r.waitingSince)
,s=n.events.value.length===0
,c=r.queue?U(r.queue):r.service&&d(r.service)
,l=r.agent===t.me
;return w(`article`,{class:`seat`,"aria-label":G(`seat.title`,{name:y(i)}),children:[w(`header`,{class:`tide ${a.heat}`,style:{"--t":a.part},children:[w(`h3`,{class:`cut`,dir:`auto`,children:s?G(`seat.loads`):i}),w(tr,{channel:r.channel}),w(`span`,{class:`soft cut grow small-text`,children:[c,r.agent&&G(`people.with`,{agent:y(o(r.agent))})].filter(Boolean).join(` · `)}),r.waitingSince&&w(`span`,{class:`time`,title:G(`seat.waits`,{time:k(a.seconds)}),children:k(a.seconds)}),!r.isClosed&&!s&&w(ia,{chat:e,name:i,supervisor:t}),w(T,{bare:!0,small:!0,iconLabel:G(`seat.leave`),icon:W,onClick:()=>t.leave(e)})]}),w(nr,{model:n,canWrite:r.mode===`open`&&!r.isClosed,children:[w(ar,{model:n}),w(ir,{model:n,explain:M,describeWrite:e=>rr(e)??G(ta[e.frame.op]??`seat.more`),onEdit:(t,{frame:n})=>{let r=e.draft(n.audience===`staff`?`staff`:`all`)
;r.value=r.value?`${t}
${r.value}`:t
}})]}),r.isClosed?w(`p`,{class:`under`,children:G(`seat.over`)}):w(`footer`,{children:[l?w(`p`,{class:`under`,children:[G(`seat.yours`),` `,w(`a`,{...z(`watch`,`inbox`),children:G(`seat.desk`)})]}):w(ra,{chat:e,supervisor:t}),(r.mode===`coach`||r.mode===`open`)&&w(di,{chat:e,socket:t.socket,name:i})]})]})}
function ra({chat:e,supervisor:t}){let{mode:n}=e.summary.value
;return w(`fieldset`,{class:`switch`,children:[w(`legend`,{class:`unseen`,children:G(`seat.part`)}),ea.map(r=>w(`label`,{children:[w(`input`,{type:`radio`,name:`part-${e.session}`,checked:n===r,onChange:()=>t.join(e,r)}),G(`seat.${r}`)]},r))]})}
function ia({chat:{session:e,summary:t},name:n,supervisor:r}){let{take:i}=r
,a=i.wanted.value.has(e)
;return w(p,{label:G(`seat.more`),icon:P,children:[w(T,{bare:!0,onClick:()=>r.dialog.value={what:`hand`,session:e,name:n},children:G(`act.hand`)}),t.value.agent!==r.me&&(a||i.isPossible)&&w(T,{bare:!0,disabled:a,onClick:()=>void i.go(e,t.value.agent||null),children:G(a?`act.taking`:`act.take`)}),w(T,{bare:!0,onClick:()=>r.dialog.value={what:`routing`,session:e,name:n},children:G(`act.routingLong`)}),w(T,{bare:!0,onClick:()=>r.dialog.value={what:`close`,session:e,name:n},children:G(`act.close`)})]})}
function aa({supervisor:e}){let t=e.chats.value
,n=t.filter(({summary:e})=>e.value.isOver).length
,r=e.followed.value.filter(e=>!t.some(({followed:t})=>t===e))
;return w(`section`,{class:`seats`,"aria-label":G(`seats.title`),children:[(e.followed.value.length>0||n>0)&&w(`header`,{children:[e.followed.value.map(t=>w(`span`,{class:`chip`,children:[G(`seats.of`,{name:y(o(t))}),w(`button`,{type:`button`,class:`link`,"aria-label":G(`agents.unfollow`,{name:o(t)}),onClick:()=>e.unfollow(t),children:G(`seats.stop`)})]},t)),w(`span`,{class:`grow`}),n>0&&w(T,{bare:!0,small:!0,onClick:()=>e.dismissEnded(),children:G(`seats.clear`,{count:n})})]}),w(`div`,{class:`grid`,children:[t.map(t=>w(na,{chat:t,supervisor:e},t.session)),r.map(e=>w(`p`,{class:`seat none`,children:G(`seats.quiet`,{name:y(o(e))})},e))]})]})}
var Y={nick:``,customer:0,service:``,channel:``,queue:``,agent:``,mode:`none`,ownParty:0,waitingSince:``,isClosed:!1,isOver:!1}
,oa={all:`open`,staff:`coach`,supervisors:`unseen`}
;function sa(e,t,n){switch(t.type){case`created`:return{...e,service:t.service,channel:t.channel??``};case`joined`:{let{party:r,role:i,nick:a=``,agent:o,audience:s=`all`}=t.party
;return i===`customer`?{...e,nick:a,customer:r}:o===n?{...e,ownParty:r,mode:oa[String(s)]??`open`}:e}case`left`:return t.party===e.ownParty?{...e,ownParty:0,mode:`none`}:e;case`attachment_pending`:case`message`:return t.by===e.customer&&t.by?{...e,waitingSince:e.waitingSince||t.at}:t.audience===`all`&&(t.by!==void 0||t.external)?{...e,waitingSince:``}:e;case`notice`:return t.kind===`nick`&&t.by===e.customer?{...e,nick:t.nick??e.nick}:e;case`queued`:return{...e,queue:t.queue,agent:``,waitingSince:e.waitingSince||t.since||t.at};case`assigned`:return{...e,agent:t.agent};case`concluded`:return t.agent===e.agent?{...e,agent:``}:e;case`closed`:return{...e,isClosed:!0,waitingSince:``};case`stopped`:return{...e,isClosed:!0,isOver:!0,mode:`none`,waitingSince:``};default:return t.type,e}}
var X=class{constructor(e,{socket:t,store:r,me:i,followed:a=``}){this.next=Y,this.session=e,this.store=r,this.followed=a,this.model=t.open(e,{serverResumes:a!==``,onEvent:t=>{this.next=sa(this.next,t,i),l(t)&&setTimeout(()=>ae(e),n)
}}),this.summary=u(()=>this.model.events.value.length?this.next:Y)
}
draft(e){return ct(this.store,`session.${this.session}.draft.${e}`)}
join(e){let{thread:t}=this.model
;this.summary.value.ownParty&&t.post({op:`leave`,then:`keep`}),t.post({op:`join`,as:`supervisor`,audience:{unseen:`supervisors`,coach:`staff`,open:`all`}[e]})
}
}
,ca=3e4
,la=class{constructor(e){this.own=L(null),this.wanted=L(new Set),this.before=null,this.supervisor=e
}
get isPossible(){let{capacity:e=0,busy:t=0,load:n=t}=this.own.value??{}
;return n+this.wanted.value.size<e}
async go(e,t){this.want(e,!0),await(c()?this.pull(e,t):this.transferToSelf(e))
}
async pull(e,t){await this.supervisor.report(G(`take.done`),async()=>{let n={id:j(),...t?{from:t}:{}}
;await F(`POST /v1/sessions/{session}/pull`,{path:{session:e},body:n}),this.supervisor.monitor(e)
}),this.want(e,!1)
}
async transferToSelf(e){await this.supervisor.report(G(`take.comes`),async()=>{try{let t={id:j(),agent:this.supervisor.me}
;await F(`POST /v1/sessions/{session}/transfer`,{path:{session:e},body:t}),await this.ready()
}catch(t){throw this.want(e,!1),t}setTimeout(()=>this.givesUp(e),ca)
})
}
receive({agent:e,offer:t}){e&&(this.own.value=e),t&&!c()&&this.answer(t)
}
async answer({reservation:e,session:t}){let n=this.wanted.value.has(t)
;if(!n&&!this.before)return;let r={path:{reservation:e},body:{id:j(),session:t}}
;if(!n)return void F(`POST /v1/offers/{reservation}/decline`,r).catch(()=>null);await this.supervisor.report(G(`take.done`),()=>F(`POST /v1/offers/{reservation}/accept`,r)),this.supervisor.monitor(t),this.want(t,!1)
}
givesUp(e){this.wanted.value.has(e)&&(this.want(e,!1),this.supervisor.feedback.value={text:G(`take.late`),isError:!0})
}
want(e,t){let n=new Set(this.wanted.value)
;t?n.add(e):n.delete(e),this.wanted.value=n,n.size===0&&this.back()
}
async ready(){let{value:e}=this.own
;e&&e.state!==`ready`&&!this.before&&(this.before=e.reason?{reason:e.reason}:{},await F(`POST /v1/agents/me/state`,{body:{id:j(),state:`ready`}}))
}
async back(){let{before:e}=this
;this.before=null,e&&await F(`POST /v1/agents/me/state`,{body:{id:j(),...e,state:`not_ready`}}).catch(()=>null)
}
}
,Z=200
,Q=new tt(`sessionStorage`,`holdfast.watch.`)
,ua=class{constructor(e){this.board=L(null),this.chats=L([]),this.followed=L(Q.get(`followed`)??[]),this.feedback=L(null),this.dialog=L(null),this.trends=new un(Q),this.isUnsupported=L(!1),this.stopTrends=()=>{},this.stopErasures=()=>{},this.boardRequestId=``,this.followRequests=new Map,this.me=e.agent,this.socket=new en(e,{store:Q,onFrame:e=>this.receive(e),onConnect:()=>this.onConnect()}),this.take=new la(this)
}
start(){let e=u(()=>Math.floor(I.value/6e4))
;this.stopTrends=_(()=>{this.board.value&&this.trends.add(this.board.value.queues,e.value*6e4)
}),this.stopErasures=ee(e=>this.drop(e));
for(let e
 of Q.get(`seats`)??[])this.monitor(e);
let{monitor:t}=V.peek()
;t&&(this.monitor(t),r({monitor:``})),this.socket.start()
}
stop(){this.stopTrends(),this.stopErasures(),this.socket.stop()
}
monitor(e){if(this.chats.value.some(t=>t.session===e))return;let t=new X(e,{socket:this.socket,store:Q,me:this.me})
;this.setChats([...this.chats.value,t]);
let n=_(()=>{t.model.events.value.length&&setTimeout(()=>this.enter(t,n),Z)
})
}
enter(e,t,n=`none`){t();
let{mode:r,agent:i,isClosed:a}=e.summary.value
;r===`none`&&i!==this.me&&!a&&this.chats.value.includes(e)&&e.model.outbox.value.length===0&&e.join(n===`none`?`unseen`:n)
}
join(e,t){e.followed=``,this.socket.adopt(e.session),this.setChats(this.chats.value),e.join(t)
}
leave(e){let{ownParty:t,agent:n}=e.summary.value
;if(this.drop(e.session),!t||n===this.me)return;let r={id:j(),then:`keep`}
;F(`POST /v1/sessions/{session}/leave`,{path:{session:e.session},body:r}).catch(()=>null)
}
follow(e){this.followed.value.includes(e)||(this.setFollowed([...this.followed.value,e]),this.requestFollow(e))
}
requestFollow(e){let t=j()
;this.followRequests.set(t,e),this.socket.send({op:`follow`,id:t,what:`agent:${e}`})
}
unfollow(e){this.setFollowed(this.followed.value.filter(t=>t!==e)),this.socket.send({op:`unfollow`,id:j(),what:`agent:${e}`});
for(let t
 of this.chats.value)t.followed===e&&this.drop(t.session)
}
dismissEnded(){for(let e
 of this.chats.value)e.summary.value.isOver&&this.drop(e.session)
}
async transfer(e,t,n,r=``){await this.report(G(`done.handed`,{name:y(n)}),async()=>{let n={session:e}
;r&&await F(`POST /v1/sessions/{session}/notes`,{path:n,body:{id:j(),text:r}}),await F(`POST /v1/sessions/{session}/transfer`,{path:n,body:{id:j(),...t}})
})
}
async close(e){let t={path:{session:e},body:{id:j()}}
;await this.report(G(`done.closed`),()=>F(`POST /v1/sessions/{session}/close`,t))
}
async setAgentState(e,t,n){let r={path:{agent:e},body:{id:j(),state:n}}
;await this.report(G(`done.${n}`,{name:t}),()=>F(`POST /v1/agents/{agent}/state`,r))
}
async report(e,t){try{await t(),this.feedback.value={text:e,isError:!1}
}catch(e){if(!(e instanceof it))throw e;this.feedback.value={text:M(e.details),isError:!0}
}}
onConnect(){v(),this.boardRequestId=j(),this.socket.send({op:`follow`,id:this.boardRequestId,what:`board`}),this.followRequests.clear();
for(let e
 of this.followed.value)this.requestFollow(e)
}
receive(e){let{board:t,followed:n,refused:r}=e
;t&&(this.board.value=t,this.refreshChoices(t)),n?.over?this.onFollowEnded(n.session,n.agent):n&&!this.chats.value.some(({session:e})=>e===n.session)&&this.setChats([...this.chats.value,new X(n.session,{socket:this.socket,store:Q,me:this.me,followed:n.agent})]),t?this.isUnsupported.value=!1:r&&r.id===this.boardRequestId?this.isUnsupported.value=!0:r&&this.onRejected(r),this.take.receive(e)
}
onRejected(e){let t=this.followRequests.get(e.id??``)
;t&&this.setFollowed(this.followed.value.filter(e=>e!==t)),this.feedback.value={text:M(e),isError:!0}
}
refreshChoices({queues:e}){let t=new Set(b.value?.queues.map(({queue:e})=>e))
;b.value&&e.some(({queue:e})=>!t.has(e))&&v()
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
;function da({who:n}){let r=g(()=>new ua(n),[])
;R(()=>(r.start(),()=>r.stop()),[]);
let i=r.board.value
,a=r.chats.value.length>0||r.followed.value.length>0
;return w(ce,{page:`watch`,socket:r.socket,status:w(io,{supervisor:r}),children:[w(`main`,{class:`page ${a?`watching`:``}`,children:[w(`header`,{children:[w(`h1`,{children:G(`title`)}),w(to,{}),w(no,{}),w(`span`,{class:`grow`}),w(`a`,{class:`button bare low`,href:S({view:`open`,unit:V.value.unit??``}),children:[w(dt,{}),G(`conversations`)]}),w(`a`,{class:`button bare low`,href:function(){let t=V.value.unit
;return`${e(`watch/wall`)}?${new URLSearchParams({...t?{unit:t}:{},limit:String(A.value)})}`}(),target:`_blank`,rel:`noopener opener`,children:[w(se,{}),G(`wall.open`)]})]}),w(ro,{supervisor:r}),t.value?i?w(eo,{supervisor:r,board:i}):w(ao,{isOld:r.isUnsupported.value}):w(oo,{})]}),w(lr,{supervisor:r})]})}
function eo({supervisor:e,board:t}){let n=e.trends.trend.value
,r=er(t,V.value.unit??``)
,i=e.chats.value.length>0||e.followed.value.length>0
;return w(N,{children:[t.partial&&w(`p`,{class:`notice`,role:`status`,children:G(`board.partial`)}),w(ii,{board:t}),w(cn,{board:r,trend:n}),w(`div`,{class:`split`,children:[w(`div`,{class:`stack`,children:[w(si,{queues:r.queues,trend:n}),t.unattended!==void 0&&w(rn,{board:t}),i&&w(q,{agents:r.agents,supervisor:e})]}),i?w(aa,{supervisor:e}):w(q,{agents:r.agents,supervisor:e})]})]})}
function to(){let e=b.value?.units??[]
;if(e.length<2)return null;let t=G(`filter.unit`)
;return w(`select`,{class:`pick`,"aria-label":t,title:t,value:V.value.unit??``,onChange:({currentTarget:e})=>r({unit:e.value}),children:[w(`option`,{value:``,children:G(`filter.units`)}),e.map(({unit:e,title:t})=>w(`option`,{value:e,children:t||e},e))]})}
function no(){let e=G(`filter.limit`)
,t=[...new Set([...at,A.value])].sort((e,t)=>e-t)
;return w(`select`,{class:`pick`,"aria-label":e,title:e,value:A.value,onChange:({currentTarget:e})=>{le(Number(e.value)),r({limit:``})
},children:t.map(e=>w(`option`,{value:e,children:G(`filter.limitIs`,{time:k(e)})},e))})}
function ro({supervisor:e}){let t=e.feedback.value
,n=D(0)
;return f(()=>{e.feedback.value&&(n.value=I.peek())
}),f(()=>{I.value-n.value>8e3&&e.feedback.peek()?.isError===!1&&(e.feedback.value=null)
}),w(`div`,{role:t?.isError?`alert`:`status`,class:`news ${t?.isError?`bad`:``}`,children:t&&w(N,{children:[w(`span`,{class:`grow`,children:t.text}),w(T,{bare:!0,small:!0,iconLabel:G(`news.away`),icon:W,onClick:()=>e.feedback.value=null})]})})}
function io({supervisor:e}){let t=e.take.own.value?.busy??0
;return w(`span`,{children:t?G(`status.own`,{count:t}):G(`status.watch`)})}
var ao=({isOld:e})=>w(`p`,{class:`empty`,role:`status`,children:G(e?`board.old`:`board.waits`)})
,oo=()=>w(`div`,{class:`empty`,children:[w(`h2`,{children:G(`need.supervisor`)}),w(`p`,{children:G(`need.how`)}),w(`a`,{...z(`watch`,`inbox`),children:G(`seat.desk`)})]})
,$=document.getElementById(`page`)
,so=function(e){if(e.monitor||!K.some(t=>e[t]))return null;let t=Object.entries(e).filter(([e])=>[...K,...sr].includes(e))
,n=cr.get(e.state??``)
;return{view:`open`,...Object.fromEntries(t),...n&&{state:n}}}(V.peek())
;await tn(navigator.languages,de),so?location.replace(S(so)):$&&st(w(function(){let e=rt.value
;return e?w(da,{who:e},e.agent):w(oe,{})},{}),$);
