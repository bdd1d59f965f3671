import{A as e,B as t,Bn as n,C as r,D as i,E as a,En as o,Et as s,F as c,G as l,Gn as u,Hn as d,J as f,Jr as p,Kn as m,Kr as h,Kt as ee,Ln as g,Nn as _,On as v,Pn as y,Q as te,R as ne,Rn as b,S as x,T as re,Tr as S,Tt as C,Ur as w,W as ie,X as ae,Xr as T,Yt as oe,Z as E,Zn as se,Zr as ce,_ as le,ar as D,at as O,br as ue,ct as k,di as A,dt as de,ei as j,et as M,f as et,fi as tt,fn as nt,gr as rt,h as N,kr as it,m as at,mt as P,ni as F,nr as ot,oi as I,ot as L,p as R,qt as st,ri as z,rn as B,rr as ct,st as lt,ti as V,ui as H,ut,v as dt,x as U,xr as en,xt as W,y as tn,yn as nn,z as rn,zn as G,zt as K}from"./shared.js";import{t as an}from"./Routing.js";import{a as on,c as sn,d as cn,f as q,i as ln,l as un,n as dn,o as er,r as tr,s as nr,t as rr,u as ir}from"./board.js";import{o as ar,ot as or,s as sr}from"./channels.js";import{E as cr,v as lr,y as ur}from"./talk.js";var J=[`state`,`queue`,`service`,`agent`,`text`]
,dr=[`unit`,`limit`]
,ei=new Map([[`open`,`active`],[`after`,`wrap_up`]])
;function ti({supervisor:e}){let t=e.dialog.value
;return t?t.what===`routing`?o(an,{...t,onClose:()=>e.dialog.value=null}):t.what===`hand`?o(ri,{asks:t,supervisor:e},t.session):o(ii,{asks:t,supervisor:e}):null}
function ni(){let e=y.value?.queues??[]
,t=y.value?.agents??[]
;return[...e.map(({queue:e})=>({value:`queue ${e}`,label:d(e),group:q(`hand.queue`)})),...t.map(e=>({value:`agent ${e.agent}`,label:dt(e),hint:e.queues.map(d).join(`, `),group:q(`hand.colleague`)}))]}
function ri({asks:{session:e,name:t},supervisor:n}){let r=T(``)
,a=T(``)
,c=U(()=>[r.value.trim()])
,l=ni()
,u=()=>n.dialog.value=null
,d=t=>{let r=new FormData(t)
,o=String(r.get(`target`)??``).trim()
,s=i(l,o)
;if(!s){a.value=q(`hand.unknown`,{name:h(o)});
return}let[c=``,d=``]=s.value.split(/ (.*)/s)
;u(),n.transfer(e,c===`agent`?{agent:d}:{queue:d},s.label,String(r.get(`word`)??``).trim())
}
,f=q(`hand.title`,{name:h(t)})
;return o(W,{label:f,class:`ask`,onClose:u,children:o(`form`,{onSubmit:e=>{e.preventDefault(),d(e.currentTarget)
},children:[o(`h2`,{children:f}),o(re,{name:`target`,label:q(`hand.to`),empty:c,choices:l,text:r.value,onText:e=>{r.value=e,a.value=``
},trouble:a.value}),o(s,{label:q(`hand.note`),name:`word`,lines:2}),o(`div`,{class:`row`,children:[o(C,{type:`submit`,primary:!0,children:q(`hand.go`)}),o(C,{onClick:u,children:q(`dialog.cancel`)})]})]})})}
function ii({asks:{session:e,name:t},supervisor:n}){let r=()=>n.dialog.value=null
,i=q(`close.title`,{name:h(t)})
;return o(W,{label:i,class:`ask`,onClose:r,children:o(`form`,{onSubmit:t=>{t.preventDefault(),r(),n.close(e)
},children:[o(`h2`,{children:i}),o(`p`,{children:q(`close.what`)}),o(`div`,{class:`row`,children:[o(C,{type:`submit`,primary:!0,children:q(`act.close`)}),o(C,{onClick:r,children:q(`dialog.cancel`)})]})]})})}
var ai=6e4
;function oi(e,t,n){let r=new Map(e.map(e=>[e.agent,e]))
,i=(y.value?.agents??[]).filter(({units:e})=>!n||e.includes(n)).map(e=>({one:e,value:e.agent,label:e.nick,hint:[m(e.skills),...e.queues.map(d)].join(` `)}))
;return a(i,t).map(({one:e})=>r.get(e.agent)??{...e,busy:e.load,reason:null,since:null})}
function Y({agents:e,supervisor:t}){let n=e.filter(({state:e})=>e===`ready`||e===`not_ready`).length
,i=T(``)
,[a,s]=[G.value?i.value.trim():``,r.value.unit??``]
,c=U(()=>a?[a]:[],s,!0)
,l=[...sn(a?oi(e,a,s):e)].filter(([,e])=>e.length>0)
;return o(`section`,{class:G.value?`card agents many`:`card agents`,"aria-labelledby":`agents`,children:[o(`h2`,{id:`agents`,children:[q(`agents.title`),` `,o(`span`,{children:q(`agents.signedIn`,{count:n})})]}),G.value&&o(`div`,{class:`group`,children:o(`input`,{type:`search`,class:`field`,"aria-label":q(`agents.find`),placeholder:q(`agents.find`),value:i.value,onInput:({currentTarget:e})=>i.value=e.value})}),l.length===0&&o(`p`,{class:`none`,children:a?c:q(`agents.none`)}),l.map(([e,n])=>o(`div`,{class:`group`,children:[o(`h3`,{children:[q(`agents.${e}`),` `,o(`span`,{children:n.length})]}),o(`ul`,{class:e===`look`?`one`:``,children:n.map(n=>o(li,{row:n,group:e,supervisor:t},n.agent))})]},e)),!G.value&&o(si,{unit:s}),g()&&o(ci,{})]})}
function si({unit:e}){H(()=>{let e=setInterval(()=>void n(),ai)
;return()=>clearInterval(e)},[]);
let t=(y.value?.agents??[]).filter(t=>le(t)&&(!e||t.units.includes(e)))
;return t.length===0?null:o(`div`,{class:`group`,children:[o(`h3`,{children:[q(`agents.onLeave`),` `,o(`span`,{children:t.length})]}),o(`ul`,{class:`one`,children:t.map(e=>o(`li`,{children:[o(`a`,{class:`link`,href:E({view:`mine`,agent:e.agent}),children:e.nick}),o(`span`,{class:`end soft`,children:le(e)})]},e.agent))})]})}
function ci(){let e=z(()=>new ut(()=>se(`GET /v1/inbox/counts`,{})),[])
;H(()=>()=>e.cancel(),[]);
let t=e.data.value?.agents
;return o(`details`,{class:`group`,onToggle:({currentTarget:t})=>t.open&&void e.load(),children:[o(`summary`,{children:q(`agents.assigned`)}),!t?.length&&o(`p`,{class:`soft`,children:e.problem.value?de(e.problem.value):q(t?`agents.noneAssigned`:`board.waits`)}),o(`ul`,{class:`one`,children:t?.map(({agent:e,open:t,snoozed:n})=>o(`li`,{children:[o(`a`,{class:`link`,href:E({view:`mine`,agent:e}),children:tn(e)}),o(`span`,{class:`end soft`,children:q(`agents.counts`,{open:t,snoozed:n})})]},e))})]})}
function li({row:e,group:t,supervisor:n}){let{agent:r,nick:i,busy:a,capacity:s,reason:l,since:u}=e
,d=n.followed.value.includes(r)
,f=h(i)
,p=ir(e)
,g=e.state===`ready`?`not_ready`:`ready`
,_=m(e.skills)
;return o(`li`,{children:[o(`button`,{type:`button`,class:`link`,"aria-pressed":d,title:q(d?`agents.unfollow`:`agents.follow`,{name:f}),onClick:()=>d?n.unfollow(r):n.follow(r),children:[o(`span`,{class:`cut`,dir:`auto`,children:i}),o(ee,{size:`small`})]}),t===`look`&&o(`span`,{class:`soft cut grow`,children:q(`agents.lost`,{count:a})}),t===`away`&&o(`span`,{class:`soft cut grow`,children:l===`no_answer`?q(`agents.noAnswer`):l}),t===`away`&&p===0?o(`span`,{class:`end soft`,children:u?k(L(u)):``}):o(`a`,{class:`load end`,title:q(`agents.listOf`,{name:f}),href:E({view:`mine`,agent:r}),children:[o(`span`,{class:`full`,style:{"--t":s?Math.min(1,p/s):1}}),q(`agents.load`,{busy:p,capacity:s})]}),t!==`look`&&b()&&o(c,{label:q(`agents.actions`,{name:f}),icon:B,children:[_&&o(`p`,{class:`soft`,children:q(`agents.skills`,{skills:_})}),o(C,{bare:!0,onClick:()=>void n.setAgentState(r,f,g),children:q(`agents.${g}`)})]})]})}
function ui({board:e,backlog:t}){let n=new Map(on(t))
,r=[...new Set([...n.keys(),...(e.today?.inbox??[]).map(({channel:e})=>e)])]
;return r.length===0?null:o(`section`,{class:`card`,"aria-labelledby":`backlog`,children:[o(`h2`,{id:`backlog`,children:[q(`backlog.title`),` `,o(`span`,{children:q(t.partial?`backlog.partial`:`queues.order`)})]}),o(`table`,{class:`backlog`,children:[o(`thead`,{children:o(`tr`,{children:[o(`th`,{scope:`col`,children:q(`inbox.channel`)}),[`backlog.waiting`,`backlog.followUps`,`backlog.oldest`,`backlog.inTime`].map(e=>o(`th`,{scope:`col`,class:`n`,children:q(e)},e))]})}),o(`tbody`,{children:r.map(t=>{let{waiting:r=0,follow_up:i=0,oldest_since:a=null}=n.get(t)??{}
;return o(`tr`,{children:[o(`th`,{scope:`row`,children:[o(`span`,{class:`tide`,style:{"--t":0}}),_(t)]}),o(`td`,{class:`n`,children:r}),o(`td`,{class:`n`,children:i}),o(`td`,{class:`n`,children:a?lt(L(a)):`–`}),o(`td`,{class:`n`,children:er(e,t)})]},t)})})]})]})}
function di({board:e}){let t=[...e.waiting,...e.open.filter(un)].filter(({overdue:e})=>e).length
;return o(`div`,{role:`alert`,class:t?`news bad`:`news`,children:[t>0&&o(`span`,{class:`grow`,children:q(`overdue.count`,{count:t})}),t>0&&o(`a`,{class:`button low`,href:E({view:`open`,state:`overdue`}),children:q(`overdue.show`)})]})}
function ea(e,t,n){let r=new Map(t.map(e=>[n(e),e]))
;return[...e.map(e=>{let t=r.get(n(e))
;return r.delete(n(e)),{row:t??e,gone:t===void 0}}),...[...r.values()].map(e=>({row:e,gone:!1}))]}
function ta(e,t,n=``){let r=T(!1)
,i=I(e)
,a=I(n)
,o=a.current===n
;a.current=n;
let s=r.value&&o?ea(i.current,e,t):e.map(e=>({row:e,gone:!1}))
;i.current=s.map(({row:e})=>e);
let c=e=>()=>r.value=e
;return{list:s,hands:{onPointerEnter:c(!0),onPointerLeave:c(!1),onFocusIn:({target:e})=>{e.matches(`:focus-visible`)&&(r.value=!0)
},onFocusOut:({currentTarget:e,relatedTarget:t})=>{let n=e
;!n.contains(t)&&!n.matches(`:hover`)&&(r.value=!1)
}}}}
function na({queues:e,trend:t}){let{list:n,hands:r}=ta(cn(e),({queue:e})=>e)
;return o(`section`,{class:`card`,"aria-labelledby":`queues`,children:[o(`h2`,{id:`queues`,children:[q(`queues.title`),` `,o(`span`,{children:q(`queues.order`)})]}),e.length===0?o(`p`,{class:`none`,children:q(`queues.none`)}):o(`table`,{class:`queues`,...r,children:[o(`thead`,{children:o(`tr`,{children:[o(`th`,{scope:`col`,children:o(`span`,{class:`unseen`,children:q(`queues.name`)})}),o(`th`,{scope:`col`,class:`n`,children:q(`queues.line`)}),o(`th`,{scope:`col`,class:`n`,children:q(`queues.longest`)}),o(`th`,{scope:`col`,class:`n estimate`,children:q(`queues.estimate`)}),o(`th`,{scope:`col`,class:`hour`,children:q(`queues.hour`)}),o(`th`,{scope:`col`,class:`n`,children:q(`queues.room`)}),o(`th`,{scope:`col`,class:`n`,children:q(`queues.staffed`)})]})}),o(`tbody`,{children:n.map(({row:e})=>o(ra,{row:e,trend:t},e.queue))})]})]})}
function ra({row:e,trend:t}){let{queue:n,waiting:r,longest_since:i,ready:a,staffed:s}=e
,c=N(i)
,l=d(n)
;return o(`tr`,{class:c.heat,children:[o(`th`,{scope:`row`,children:[o(`span`,{class:`tide ${c.heat}`,style:{"--t":c.part}}),o(`a`,{class:`link cut`,dir:`auto`,title:q(`queues.show`,{queue:l}),href:E({view:`open`,queue:n}),children:l})]}),o(`td`,{class:`n`,children:r}),o(`td`,{class:`n time`,children:i?k(c.seconds):`–`}),o(`td`,{class:`n estimate`,children:r>0&&typeof e.wait_s==`number`?k(e.wait_s):`–`}),o(`td`,{class:`hour`,children:o(aa,{counts:ln(t,n,O.value)})}),o(`td`,{class:`n ${r>0&&a===0?`bad`:``}`,children:a}),o(`td`,{class:`n`,children:s})]})}
var X=110
,ia=20
;function aa({counts:e}){let t=Math.max(0,...e.map(e=>e??0))
,n=X/(e.length-1)
,r=(e,r)=>`${(r*n).toFixed(1)} ${(18-e/Math.max(4,t)*16).toFixed(1)}`
,i=e.map((t,n)=>t===void 0?``:`${e[n-1]===void 0?`M`:`L`}${r(t,n)}`).join(``)
;return o(`svg`,{class:`spark`,viewBox:`0 0 ${X} ${ia}`,role:`img`,"aria-label":q(`queues.hourIs`,{most:t}),children:o(`path`,{d:i})})}
function oa({chat:e,socket:t,name:n}){let r=e.summary.value.mode===`open`
,i=T(`all`)
,a=r?i.value:`staff`
,s=h(n)
;return o(cr,{class:a===`staff`?`whispers`:``,draft:e.draft(a),label:a===`staff`?q(`write.coach`,{name:s}):w(`write.label`),hint:a===`staff`?q(`write.coach`,{name:s}):w(`write.hint`),onSend:t=>e.model.send(t,{audience:a}),onTyping:n=>{a===`all`&&t.send({op:`typing`,session:e.session,on:n})
},before:r&&o(`fieldset`,{class:`switch`,children:[o(`legend`,{class:`unseen`,children:q(`write.to`)}),[`all`,`staff`].map(t=>o(`label`,{children:[o(`input`,{type:`radio`,name:`to-${e.session}`,checked:a===t,onChange:()=>i.value=t}),t===`staff`&&o(st,{size:`small`}),o(`span`,{class:`cut`,children:t===`staff`?q(`write.toColleagues`):q(`write.toCustomer`,{name:s})})]},t))]}),after:o(C,{type:`submit`,primary:!0,iconLabel:w(`write.send`),icon:nt,class:`send`})},a)}
var sa=[`unseen`,`coach`,`open`]
,ca={join:`seat.part`,leave:`seat.part`}
;function la({chat:t,supervisor:n}){let{model:r}=t
,i=t.summary.value
,a=e(i.nick,t.session)
,s=N(i.waitingSince)
,c=r.events.value.length===0
,l=i.queue?d(i.queue):i.service&&u(i.service)
,f=i.agent===n.me
;return o(`article`,{class:`seat`,"aria-label":q(`seat.title`,{name:h(a)}),children:[o(`header`,{class:`tide ${s.heat}`,style:{"--t":s.part},children:[o(`h3`,{class:`cut`,dir:`auto`,children:c?q(`seat.loads`):a}),o(or,{channel:i.channel}),o(`span`,{class:`soft cut grow small-text`,children:[l,i.agent&&q(`people.with`,{agent:h(v(i.agent))})].filter(Boolean).join(` · `)}),i.waitingSince&&o(`span`,{class:`time`,title:q(`seat.waits`,{time:k(s.seconds)}),children:k(s.seconds)}),!i.isClosed&&!c&&o(da,{chat:t,name:a,supervisor:n}),o(C,{bare:!0,small:!0,iconLabel:q(`seat.leave`),icon:K,onClick:()=>n.leave(t)})]}),o(ar,{model:r,canWrite:i.mode===`open`&&!i.isClosed,children:[o(lr,{model:r}),o(ur,{model:r,explain:P,describeWrite:e=>sr(e)??q(ca[e.frame.op]??`seat.more`),onEdit:(e,{frame:n})=>{let r=t.draft(n.audience===`staff`?`staff`:`all`)
;r.value=r.value?`${e}
${r.value}`:e
}})]}),i.isClosed?o(`p`,{class:`under`,children:q(`seat.over`)}):o(`footer`,{children:[f?o(`p`,{class:`under`,children:[q(`seat.yours`),` `,o(`a`,{...M(`watch`,`inbox`),children:q(`seat.desk`)})]}):o(ua,{chat:t,supervisor:n}),(i.mode===`coach`||i.mode===`open`)&&o(oa,{chat:t,socket:n.socket,name:a})]})]})}
function ua({chat:e,supervisor:t}){let{mode:n}=e.summary.value
;return o(`fieldset`,{class:`switch`,children:[o(`legend`,{class:`unseen`,children:q(`seat.part`)}),sa.map(r=>o(`label`,{children:[o(`input`,{type:`radio`,name:`part-${e.session}`,checked:n===r,onChange:()=>t.join(e,r)}),q(`seat.${r}`)]},r))]})}
function da({chat:{session:e,summary:t},name:n,supervisor:r}){let{take:i}=r
,a=i.wanted.value.has(e)
;return o(c,{label:q(`seat.more`),icon:B,children:[o(C,{bare:!0,onClick:()=>r.dialog.value={what:`hand`,session:e,name:n},children:q(`act.hand`)}),t.value.agent!==r.me&&(a||i.isPossible)&&o(C,{bare:!0,disabled:a,onClick:()=>void i.go(e,t.value.agent||null),children:q(a?`act.taking`:`act.take`)}),o(C,{bare:!0,onClick:()=>r.dialog.value={what:`routing`,session:e,name:n},children:q(`act.routingLong`)}),o(C,{bare:!0,onClick:()=>r.dialog.value={what:`close`,session:e,name:n},children:q(`act.close`)})]})}
function eo({supervisor:e}){let t=e.chats.value
,n=t.filter(({summary:e})=>e.value.isOver).length
,r=e.followed.value.filter(e=>!t.some(({followed:t})=>t===e))
;return o(`section`,{class:`seats`,"aria-label":q(`seats.title`),children:[(e.followed.value.length>0||n>0)&&o(`header`,{children:[e.followed.value.map(t=>o(`span`,{class:`chip`,children:[q(`seats.of`,{name:h(v(t))}),o(`button`,{type:`button`,class:`link`,"aria-label":q(`agents.unfollow`,{name:v(t)}),onClick:()=>e.unfollow(t),children:q(`seats.stop`)})]},t)),o(`span`,{class:`grow`}),n>0&&o(C,{bare:!0,small:!0,onClick:()=>e.dismissEnded(),children:q(`seats.clear`,{count:n})})]}),o(`div`,{class:`grid`,children:[t.map(t=>o(la,{chat:t,supervisor:e},t.session)),r.map(e=>o(`p`,{class:`seat none`,children:q(`seats.quiet`,{name:h(v(e))})},e))]})]})}
var Z={nick:``,customer:0,service:``,channel:``,queue:``,agent:``,mode:`none`,ownParty:0,waitingSince:``,isClosed:!1,isOver:!1}
,to={all:`open`,staff:`coach`,supervisors:`unseen`}
;function no(e,t,n){switch(t.type){case`created`:return{...e,service:t.service,channel:t.channel??``};case`joined`:{let{party:r,role:i,nick:a=``,agent:o,audience:s=`all`}=t.party
;return i===`customer`?{...e,nick:a,customer:r}:o===n?{...e,ownParty:r,mode:to[String(s)]??`open`}:e}case`left`:return t.party===e.ownParty?{...e,ownParty:0,mode:`none`}:e;case`attachment_pending`:case`message`:return t.by===e.customer&&t.by?{...e,waitingSince:e.waitingSince||t.at}:t.audience===`all`&&(t.by!==void 0||t.external)?{...e,waitingSince:``}:e;case`notice`:return t.kind===`nick`&&t.by===e.customer?{...e,nick:t.nick??e.nick}:e;case`queued`:return{...e,queue:t.queue,agent:``,waitingSince:e.waitingSince||t.since||t.at};case`assigned`:return{...e,agent:t.agent};case`concluded`:return t.agent===e.agent?{...e,agent:``}:e;case`closed`:return{...e,isClosed:!0,waitingSince:``};case`stopped`:return{...e,isClosed:!0,isOver:!0,mode:`none`,waitingSince:``};default:return t.type,e}}
var Q=class{constructor(e,{socket:n,store:r,me:i,followed:a=``}){this.next=Z,this.session=e,this.store=r,this.followed=a,this.model=n.open(e,{serverResumes:a!==``,onEvent:n=>{this.next=no(this.next,n,i),ie(n)&&setTimeout(()=>t(e),rn)
}}),this.summary=j(()=>this.model.events.value.length?this.next:Z)
}
draft(e){return rt(this.store,`session.${this.session}.draft.${e}`)}
join(e){let{thread:t}=this.model
;this.summary.value.ownParty&&t.post({op:`leave`,then:`keep`}),t.post({op:`join`,as:`supervisor`,audience:{unseen:`supervisors`,coach:`staff`,open:`all`}[e]})
}
}
,ro=3e4
,io=class{constructor(e){this.own=F(null),this.wanted=F(new Set),this.before=null,this.supervisor=e
}
get isPossible(){let{capacity:e=0,busy:t=0,load:n=t}=this.own.value??{}
;return n+this.wanted.value.size<e}
async go(e,t){this.want(e,!0),await(b()?this.pull(e,t):this.transferToSelf(e))
}
async pull(e,t){await this.supervisor.report(q(`take.done`),async()=>{let n={id:S(),...t?{from:t}:{}}
;await D(`POST /v1/sessions/{session}/pull`,{path:{session:e},body:n}),this.supervisor.monitor(e)
}),this.want(e,!1)
}
async transferToSelf(e){await this.supervisor.report(q(`take.comes`),async()=>{try{let t={id:S(),agent:this.supervisor.me}
;await D(`POST /v1/sessions/{session}/transfer`,{path:{session:e},body:t}),await this.ready()
}catch(t){throw this.want(e,!1),t}setTimeout(()=>this.givesUp(e),ro)
})
}
receive({agent:e,offer:t}){e&&(this.own.value=e),t&&!b()&&this.answer(t)
}
async answer({reservation:e,session:t}){let n=this.wanted.value.has(t)
;if(!n&&!this.before)return;let r={path:{reservation:e},body:{id:S(),session:t}}
;if(!n)return void D(`POST /v1/offers/{reservation}/decline`,r).catch(()=>null);await this.supervisor.report(q(`take.done`),()=>D(`POST /v1/offers/{reservation}/accept`,r)),this.supervisor.monitor(t),this.want(t,!1)
}
givesUp(e){this.wanted.value.has(e)&&(this.want(e,!1),this.supervisor.feedback.value={text:q(`take.late`),isError:!0})
}
want(e,t){let n=new Set(this.wanted.value)
;t?n.add(e):n.delete(e),this.wanted.value=n,n.size===0&&this.back()
}
async ready(){let{value:e}=this.own
;e&&e.state!==`ready`&&!this.before&&(this.before=e.reason?{reason:e.reason}:{},await D(`POST /v1/agents/me/state`,{body:{id:S(),state:`ready`}}))
}
async back(){let{before:e}=this
;this.before=null,e&&await D(`POST /v1/agents/me/state`,{body:{id:S(),...e,state:`not_ready`}}).catch(()=>null)
}
}
,ao=200
,$=new ue(`sessionStorage`,`holdfast.watch.`)
,oo=class{constructor(e){this.board=F(null),this.chats=F([]),this.followed=F($.get(`followed`)??[]),this.feedback=F(null),this.dialog=F(null),this.trends=new tr($),this.isUnsupported=F(!1),this.stopTrends=()=>{},this.stopErasures=()=>{},this.boardRequestId=``,this.followRequests=new Map,this.me=e.agent,this.socket=new ne(e,{store:$,onFrame:e=>this.receive(e),onConnect:()=>this.onConnect()}),this.take=new io(this)
}
start(){let e=j(()=>Math.floor(O.value/6e4))
;this.stopTrends=V(()=>{this.board.value&&this.trends.add(this.board.value.queues,e.value*6e4)
}),this.stopErasures=l(e=>this.drop(e));
for(let e
 of $.get(`seats`)??[])this.monitor(e);
let{monitor:t}=r.peek()
;t&&(this.monitor(t),x({monitor:``})),this.socket.start()
}
stop(){this.stopTrends(),this.stopErasures(),this.socket.stop()
}
monitor(e){if(this.chats.value.some(t=>t.session===e))return;let t=new Q(e,{socket:this.socket,store:$,me:this.me})
;this.setChats([...this.chats.value,t]);
let n=V(()=>{t.model.events.value.length&&setTimeout(()=>this.enter(t,n),ao)
})
}
enter(e,t,n=`none`){t();
let{mode:r,agent:i,isClosed:a}=e.summary.value
;r===`none`&&i!==this.me&&!a&&this.chats.value.includes(e)&&e.model.outbox.value.length===0&&e.join(n===`none`?`unseen`:n)
}
join(e,t){e.followed=``,this.socket.adopt(e.session),this.setChats(this.chats.value),e.join(t)
}
leave(e){let{ownParty:t,agent:n}=e.summary.value
;if(this.drop(e.session),!t||n===this.me)return;let r={id:S(),then:`keep`}
;D(`POST /v1/sessions/{session}/leave`,{path:{session:e.session},body:r}).catch(()=>null)
}
follow(e){this.followed.value.includes(e)||(this.setFollowed([...this.followed.value,e]),this.requestFollow(e))
}
requestFollow(e){let t=S()
;this.followRequests.set(t,e),this.socket.send({op:`follow`,id:t,what:`agent:${e}`})
}
unfollow(e){this.setFollowed(this.followed.value.filter(t=>t!==e)),this.socket.send({op:`unfollow`,id:S(),what:`agent:${e}`});
for(let t
 of this.chats.value)t.followed===e&&this.drop(t.session)
}
dismissEnded(){for(let e
 of this.chats.value)e.summary.value.isOver&&this.drop(e.session)
}
async transfer(e,t,n,r=``){await this.report(q(`done.handed`,{name:h(n)}),async()=>{let n={session:e}
;r&&await D(`POST /v1/sessions/{session}/notes`,{path:n,body:{id:S(),text:r}}),await D(`POST /v1/sessions/{session}/transfer`,{path:n,body:{id:S(),...t}})
})
}
async close(e){let t={path:{session:e},body:{id:S()}}
;await this.report(q(`done.closed`),()=>D(`POST /v1/sessions/{session}/close`,t))
}
async setAgentState(e,t,n){let r={path:{agent:e},body:{id:S(),state:n}}
;await this.report(q(`done.${n}`,{name:t}),()=>D(`POST /v1/agents/{agent}/state`,r))
}
async report(e,t){try{await t(),this.feedback.value={text:e,isError:!1}
}catch(e){if(!(e instanceof en))throw e;this.feedback.value={text:P(e.details),isError:!0}
}}
onConnect(){n(),this.boardRequestId=S(),this.socket.send({op:`follow`,id:this.boardRequestId,what:`board`}),this.followRequests.clear();
for(let e
 of this.followed.value)this.requestFollow(e)
}
receive(e){let{board:t,followed:n,refused:r}=e
;t&&(this.board.value=t,this.refreshChoices(t)),n?.over?this.onFollowEnded(n.session,n.agent):n&&!this.chats.value.some(({session:e})=>e===n.session)&&this.setChats([...this.chats.value,new Q(n.session,{socket:this.socket,store:$,me:this.me,followed:n.agent})]),t?this.isUnsupported.value=!1:r&&r.id===this.boardRequestId?this.isUnsupported.value=!0:r&&this.onRejected(r),this.take.receive(e)
}
onRejected(e){let t=this.followRequests.get(e.id??``)
;t&&this.setFollowed(this.followed.value.filter(e=>e!==t)),this.feedback.value={text:P(e),isError:!0}
}
refreshChoices({queues:e}){let t=new Set(y.value?.queues.map(({queue:e})=>e))
;y.value&&e.some(({queue:e})=>!t.has(e))&&n()
}
onFollowEnded(e,t){let n=this.chats.value.find(t=>t.session===e)
;if(!n||n.summary.value.isClosed)return;if(n.followed===t)return this.drop(e);let{mode:r}=n.summary.value
;this.socket.rewatch(e),setTimeout(()=>{n.summary.value.mode===`none`&&this.enter(n,()=>{},r)
},ao)
}
drop(e){this.socket.close(e),this.setChats(this.chats.value.filter(t=>t.session!==e))
}
setChats(e){this.chats.value=e,$.set(`seats`,e.filter(({followed:e})=>!e).map(({session:e})=>e))
}
setFollowed(e){this.followed.value=e,$.set(`followed`,e)
}
}
;function so({who:e}){let t=z(()=>new oo(e),[])
;H(()=>(t.start(),()=>t.stop()),[]);
let n=t.board.value
,i=nr(n)
,a=t.chats.value.length>0||t.followed.value.length>0
;return o(ae,{page:`watch`,socket:t.socket,status:o(ts,{supervisor:t}),children:[o(`main`,{class:`page ${a?`watching`:``}`,children:[o(`header`,{children:[o(`h1`,{children:q(`title`)}),o(lo,{}),o(uo,{}),o(`span`,{class:`grow`}),o(`a`,{class:`button bare low`,href:E({view:`open`,unit:r.value.unit??``}),children:[o(nn,{}),q(`conversations`)]}),o(`a`,{class:`button bare low`,href:function(){let e=r.value.unit
;return`${te(`watch/wall`)}?${new URLSearchParams({...e?{unit:e}:{},limit:String(R.value)})}`}(),target:`_blank`,rel:`noopener opener`,children:[o(oe,{}),q(`wall.open`)]})]}),o(es,{supervisor:t}),ot.value?n?o(co,{supervisor:t,board:n,backlog:i}):o(ns,{isOld:t.isUnsupported.value}):o(rs,{})]}),o(ti,{supervisor:t})]})}
function co({supervisor:e,board:t,backlog:n}){let i=e.trends.trend.value
,a=rr(t,r.value.unit??``)
,s=e.chats.value.length>0||e.followed.value.length>0
;return o(A,{children:[t.partial&&o(`p`,{class:`notice`,role:`status`,children:q(`board.partial`)}),o(di,{board:t}),o(dn,{board:a,backlog:n,trend:i}),o(`div`,{class:`split`,children:[o(`div`,{class:`stack`,children:[o(na,{queues:a.queues,trend:i}),n&&o(ui,{board:t,backlog:n}),s&&o(Y,{agents:a.agents,supervisor:e})]}),s?o(eo,{supervisor:e}):o(Y,{agents:a.agents,supervisor:e})]})]})}
function lo(){let e=y.value?.units??[]
;if(e.length<2)return null;let t=q(`filter.unit`)
;return o(`select`,{class:`pick`,"aria-label":t,title:t,value:r.value.unit??``,onChange:({currentTarget:e})=>x({unit:e.value}),children:[o(`option`,{value:``,children:q(`filter.units`)}),e.map(({unit:e,title:t})=>o(`option`,{value:e,children:t||e},e))]})}
function uo(){let e=q(`filter.limit`)
,t=[...new Set([...et,R.value])].sort((e,t)=>e-t)
;return o(`select`,{class:`pick`,"aria-label":e,title:e,value:R.value,onChange:({currentTarget:e})=>{at(Number(e.value)),x({limit:``})
},children:t.map(e=>o(`option`,{value:e,children:q(`filter.limitIs`,{time:k(e)})},e))})}
function es({supervisor:e}){let t=e.feedback.value
,n=T(0)
;return ce(()=>{e.feedback.value&&(n.value=O.peek())
}),ce(()=>{O.value-n.value>8e3&&e.feedback.peek()?.isError===!1&&(e.feedback.value=null)
}),o(`div`,{role:t?.isError?`alert`:`status`,class:`news ${t?.isError?`bad`:``}`,children:t&&o(A,{children:[o(`span`,{class:`grow`,children:t.text}),o(C,{bare:!0,small:!0,iconLabel:q(`news.away`),icon:K,onClick:()=>e.feedback.value=null})]})})}
function ts({supervisor:e}){let t=e.take.own.value?.busy??0
;return o(`span`,{children:t?q(`status.own`,{count:t}):q(`status.watch`)})}
var ns=({isOld:e})=>o(`p`,{class:`empty`,role:`status`,children:q(e?`board.old`:`board.waits`)})
,rs=()=>o(`div`,{class:`empty`,children:[o(`h2`,{children:q(`need.supervisor`)}),o(`p`,{children:q(`need.how`)}),o(`a`,{...M(`watch`,`inbox`),children:q(`seat.desk`)})]})
,is=document.getElementById(`page`)
,as=function(e){if(e.monitor||!J.some(t=>e[t]))return null;let t=Object.entries(e).filter(([e])=>[...J,...dr].includes(e))
,n=ei.get(e.state??``)
;return{view:`open`,...Object.fromEntries(t),...n&&{state:n}}}(r.peek())
;await p(navigator.languages,it),as?location.replace(E(as)):is&&tt(o(function(){let e=ct.value
;return e?o(so,{who:e},e.agent):o(f,{})},{}),is);
