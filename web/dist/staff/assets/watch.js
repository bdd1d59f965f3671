import{$r as e,B as t,C as n,D as r,Dn as i,E as a,En as o,Et as s,F as c,G as l,Gn as u,Gr as d,Hr as f,In as p,J as m,Kt as ee,Ln as h,Mn as g,N as _,Nn as v,Or as te,Q as ne,R as re,Rn as y,S as b,T as ie,Tt as x,Vn as S,W as ae,Wn as oe,X as se,Xn as ce,Xr as C,Yr as w,Yt as le,Z as T,_ as E,ai as D,at as O,br as ue,ct as k,di as de,dt as et,ei as A,et as tt,f as nt,fn as rt,h as j,hr as it,ir as M,li as N,m as at,mt as P,ni as F,nr as ot,ot as I,p as L,qr as st,qt as ct,rn as R,st as lt,ti as z,tr as ut,ui as B,ut as dt,v as en,wr as V,x as H,xt as U,y as tn,yn as nn,yr as rn,z as an,zn as W,zt as G}from"./shared.js";import{t as on}from"./Routing.js";import{a as sn,c as cn,d as ln,f as K,i as un,l as dn,n as er,o as tr,r as nr,s as rr,t as ir,u as ar}from"./board.js";import{o as or,q as sr,s as cr}from"./channels.js";import{_ as lr,g as ur,w as dr}from"./talk.js";var q=[`state`,`queue`,`service`,`agent`,`text`]
,ei=[`unit`,`limit`]
,ti=new Map([[`open`,`active`],[`after`,`wrap_up`]])
;function ni({supervisor:e}){let t=e.dialog.value
;return t?t.what===`routing`?o(on,{...t,onClose:()=>e.dialog.value=null}):t.what===`hand`?o(ii,{asks:t,supervisor:e},t.session):o(ai,{asks:t,supervisor:e}):null}
function ri(){let e=v.value?.queues??[]
,t=v.value?.agents??[]
;return[...e.map(({queue:e})=>({value:`queue ${e}`,label:S(e),group:K(`hand.queue`)})),...t.map(e=>({value:`agent ${e.agent}`,label:en(e),hint:e.queues.map(S).join(`, `),group:K(`hand.colleague`)}))]}
function ii({asks:{session:e,name:t},supervisor:n}){let i=w(``)
,a=w(``)
,c=H(()=>[i.value.trim()])
,l=ri()
,u=()=>n.dialog.value=null
,f=t=>{let i=new FormData(t)
,o=String(i.get(`target`)??``).trim()
,s=r(l,o)
;if(!s){a.value=K(`hand.unknown`,{name:d(o)});
return}let[c=``,f=``]=s.value.split(/ (.*)/s)
;u(),n.transfer(e,c===`agent`?{agent:f}:{queue:f},s.label,String(i.get(`word`)??``).trim())
}
,p=K(`hand.title`,{name:d(t)})
;return o(U,{label:p,class:`ask`,onClose:u,children:o(`form`,{onSubmit:e=>{e.preventDefault(),f(e.currentTarget)
},children:[o(`h2`,{children:p}),o(ie,{name:`target`,label:K(`hand.to`),empty:c,choices:l,text:i.value,onText:e=>{i.value=e,a.value=``
},trouble:a.value}),o(s,{label:K(`hand.note`),name:`word`,lines:2}),o(`div`,{class:`row`,children:[o(x,{type:`submit`,primary:!0,children:K(`hand.go`)}),o(x,{onClick:u,children:K(`dialog.cancel`)})]})]})})}
function ai({asks:{session:e,name:t},supervisor:n}){let r=()=>n.dialog.value=null
,i=K(`close.title`,{name:d(t)})
;return o(U,{label:i,class:`ask`,onClose:r,children:o(`form`,{onSubmit:t=>{t.preventDefault(),r(),n.close(e)
},children:[o(`h2`,{children:i}),o(`p`,{children:K(`close.what`)}),o(`div`,{class:`row`,children:[o(x,{type:`submit`,primary:!0,children:K(`act.close`)}),o(x,{onClick:r,children:K(`dialog.cancel`)})]})]})})}
var oi=6e4
;function si(e,t,n){let r=new Map(e.map(e=>[e.agent,e]))
,i=(v.value?.agents??[]).filter(({units:e})=>!n||e.includes(n)).map(e=>({one:e,value:e.agent,label:e.nick,hint:[u(e.skills),...e.queues.map(S)].join(` `)}))
;return a(i,t).map(({one:e})=>r.get(e.agent)??{...e,busy:e.load,reason:null,since:null})}
function J({agents:e,supervisor:t}){let r=e.filter(({state:e})=>e===`ready`||e===`not_ready`).length
,i=w(``)
,[a,s]=[y.value?i.value.trim():``,n.value.unit??``]
,c=H(()=>a?[a]:[],s,!0)
,l=[...cn(a?si(e,a,s):e)].filter(([,e])=>e.length>0)
;return o(`section`,{class:y.value?`card agents many`:`card agents`,"aria-labelledby":`agents`,children:[o(`h2`,{id:`agents`,children:[K(`agents.title`),` `,o(`span`,{children:K(`agents.signedIn`,{count:r})})]}),y.value&&o(`div`,{class:`group`,children:o(`input`,{type:`search`,class:`field`,"aria-label":K(`agents.find`),placeholder:K(`agents.find`),value:i.value,onInput:({currentTarget:e})=>i.value=e.value})}),l.length===0&&o(`p`,{class:`none`,children:a?c:K(`agents.none`)}),l.map(([e,n])=>o(`div`,{class:`group`,children:[o(`h3`,{children:[K(`agents.${e}`),` `,o(`span`,{children:n.length})]}),o(`ul`,{class:e===`look`?`one`:``,children:n.map(n=>o(ui,{row:n,group:e,supervisor:t},n.agent))})]},e)),!y.value&&o(ci,{unit:s}),p()&&o(li,{})]})}
function ci({unit:e}){N(()=>{let e=setInterval(()=>void W(),oi)
;return()=>clearInterval(e)},[]);
let t=(v.value?.agents??[]).filter(t=>E(t)&&(!e||t.units.includes(e)))
;return t.length===0?null:o(`div`,{class:`group`,children:[o(`h3`,{children:[K(`agents.onLeave`),` `,o(`span`,{children:t.length})]}),o(`ul`,{class:`one`,children:t.map(e=>o(`li`,{children:[o(`a`,{class:`link`,href:T({view:`mine`,agent:e.agent}),children:e.nick}),o(`span`,{class:`end soft`,children:E(e)})]},e.agent))})]})}
function li(){let e=F(()=>new dt(()=>ce(`GET /v1/inbox/counts`,{})),[])
;N(()=>()=>e.cancel(),[]);
let t=e.data.value?.agents
;return o(`details`,{class:`group`,onToggle:({currentTarget:t})=>t.open&&void e.load(),children:[o(`summary`,{children:K(`agents.assigned`)}),!t?.length&&o(`p`,{class:`soft`,children:e.problem.value?et(e.problem.value):K(t?`agents.noneAssigned`:`board.waits`)}),o(`ul`,{class:`one`,children:t?.map(({agent:e,open:t,snoozed:n})=>o(`li`,{children:[o(`a`,{class:`link`,href:T({view:`mine`,agent:e}),children:tn(e)}),o(`span`,{class:`end soft`,children:K(`agents.counts`,{open:t,snoozed:n})})]},e))})]})}
function ui({row:e,group:t,supervisor:n}){let{agent:r,nick:i,busy:a,capacity:s,reason:l,since:f}=e
,p=n.followed.value.includes(r)
,m=d(i)
,g=ar(e)
,_=e.state===`ready`?`not_ready`:`ready`
,v=u(e.skills)
;return o(`li`,{children:[o(`button`,{type:`button`,class:`link`,"aria-pressed":p,title:K(p?`agents.unfollow`:`agents.follow`,{name:m}),onClick:()=>p?n.unfollow(r):n.follow(r),children:[o(`span`,{class:`cut`,dir:`auto`,children:i}),o(ee,{size:`small`})]}),t===`look`&&o(`span`,{class:`soft cut grow`,children:K(`agents.lost`,{count:a})}),t===`away`&&o(`span`,{class:`soft cut grow`,children:l===`no_answer`?K(`agents.noAnswer`):l}),t===`away`&&g===0?o(`span`,{class:`end soft`,children:f?k(I(f)):``}):o(`a`,{class:`load end`,title:K(`agents.listOf`,{name:m}),href:T({view:`mine`,agent:r}),children:[o(`span`,{class:`full`,style:{"--t":s?Math.min(1,g/s):1}}),K(`agents.load`,{busy:g,capacity:s})]}),t!==`look`&&h()&&o(c,{label:K(`agents.actions`,{name:m}),icon:R,children:[v&&o(`p`,{class:`soft`,children:K(`agents.skills`,{skills:v})}),o(x,{bare:!0,onClick:()=>void n.setAgentState(r,m,_),children:K(`agents.${_}`)})]})]})}
function di({board:e,backlog:t}){let n=new Map(sn(t))
,r=[...new Set([...n.keys(),...(e.today?.inbox??[]).map(({channel:e})=>e)])]
;return r.length===0?null:o(`section`,{class:`card`,"aria-labelledby":`backlog`,children:[o(`h2`,{id:`backlog`,children:[K(`backlog.title`),` `,o(`span`,{children:K(t.partial?`backlog.partial`:`queues.order`)})]}),o(`table`,{class:`backlog`,children:[o(`thead`,{children:o(`tr`,{children:[o(`th`,{scope:`col`,children:K(`inbox.channel`)}),[`backlog.waiting`,`backlog.followUps`,`backlog.oldest`,`backlog.inTime`].map(e=>o(`th`,{scope:`col`,class:`n`,children:K(e)},e))]})}),o(`tbody`,{children:r.map(t=>{let{waiting:r=0,follow_up:i=0,oldest_since:a=null}=n.get(t)??{}
;return o(`tr`,{children:[o(`th`,{scope:`row`,children:[o(`span`,{class:`tide`,style:{"--t":0}}),g(t)]}),o(`td`,{class:`n`,children:r}),o(`td`,{class:`n`,children:i}),o(`td`,{class:`n`,children:a?lt(I(a)):`–`}),o(`td`,{class:`n`,children:tr(e,t)})]},t)})})]})]})}
function ea({board:e}){let t=[...e.waiting,...e.open.filter(dn)].filter(({overdue:e})=>e).length
;return o(`div`,{role:`alert`,class:t?`news bad`:`news`,children:[t>0&&o(`span`,{class:`grow`,children:K(`overdue.count`,{count:t})}),t>0&&o(`a`,{class:`button low`,href:T({view:`open`,state:`overdue`}),children:K(`overdue.show`)})]})}
function ta(e,t,n){let r=new Map(t.map(e=>[n(e),e]))
;return[...e.map(e=>{let t=r.get(n(e))
;return r.delete(n(e)),{row:t??e,gone:t===void 0}}),...[...r.values()].map(e=>({row:e,gone:!1}))]}
function na(e,t,n=``){let r=w(!1)
,i=D(e)
,a=D(n)
,o=a.current===n
;a.current=n;
let s=r.value&&o?ta(i.current,e,t):e.map(e=>({row:e,gone:!1}))
;i.current=s.map(({row:e})=>e);
let c=e=>()=>r.value=e
;return{list:s,hands:{onPointerEnter:c(!0),onPointerLeave:c(!1),onFocusIn:({target:e})=>{e.matches(`:focus-visible`)&&(r.value=!0)
},onFocusOut:({currentTarget:e,relatedTarget:t})=>{let n=e
;!n.contains(t)&&!n.matches(`:hover`)&&(r.value=!1)
}}}}
function ra({queues:e,trend:t}){let{list:n,hands:r}=na(ln(e),({queue:e})=>e)
;return o(`section`,{class:`card`,"aria-labelledby":`queues`,children:[o(`h2`,{id:`queues`,children:[K(`queues.title`),` `,o(`span`,{children:K(`queues.order`)})]}),e.length===0?o(`p`,{class:`none`,children:K(`queues.none`)}):o(`table`,{class:`queues`,...r,children:[o(`thead`,{children:o(`tr`,{children:[o(`th`,{scope:`col`,children:o(`span`,{class:`unseen`,children:K(`queues.name`)})}),o(`th`,{scope:`col`,class:`n`,children:K(`queues.line`)}),o(`th`,{scope:`col`,class:`n`,children:K(`queues.longest`)}),o(`th`,{scope:`col`,class:`n estimate`,children:K(`queues.estimate`)}),o(`th`,{scope:`col`,class:`hour`,children:K(`queues.hour`)}),o(`th`,{scope:`col`,class:`n`,children:K(`queues.room`)}),o(`th`,{scope:`col`,class:`n`,children:K(`queues.staffed`)})]})}),o(`tbody`,{children:n.map(({row:e})=>o(ia,{row:e,trend:t},e.queue))})]})]})}
function ia({row:e,trend:t}){let{queue:n,waiting:r,longest_since:i,ready:a,staffed:s}=e
,c=j(i)
,l=S(n)
;return o(`tr`,{class:c.heat,children:[o(`th`,{scope:`row`,children:[o(`span`,{class:`tide ${c.heat}`,style:{"--t":c.part}}),o(`a`,{class:`link cut`,dir:`auto`,title:K(`queues.show`,{queue:l}),href:T({view:`open`,queue:n}),children:l})]}),o(`td`,{class:`n`,children:r}),o(`td`,{class:`n time`,children:i?k(c.seconds):`–`}),o(`td`,{class:`n estimate`,children:r>0&&typeof e.wait_s==`number`?k(e.wait_s):`–`}),o(`td`,{class:`hour`,children:o(oa,{counts:un(t,n,O.value)})}),o(`td`,{class:`n ${r>0&&a===0?`bad`:``}`,children:a}),o(`td`,{class:`n`,children:s})]})}
var Y=110
,aa=20
;function oa({counts:e}){let t=Math.max(0,...e.map(e=>e??0))
,n=Y/(e.length-1)
,r=(e,r)=>`${(r*n).toFixed(1)} ${(18-e/Math.max(4,t)*16).toFixed(1)}`
,i=e.map((t,n)=>t===void 0?``:`${e[n-1]===void 0?`M`:`L`}${r(t,n)}`).join(``)
;return o(`svg`,{class:`spark`,viewBox:`0 0 ${Y} ${aa}`,role:`img`,"aria-label":K(`queues.hourIs`,{most:t}),children:o(`path`,{d:i})})}
function sa({chat:e,socket:t,name:n}){let r=e.summary.value.mode===`open`
,i=w(`all`)
,a=r?i.value:`staff`
,s=d(n)
;return o(dr,{class:a===`staff`?`whispers`:``,draft:e.draft(a),label:a===`staff`?K(`write.coach`,{name:s}):f(`write.label`),hint:a===`staff`?K(`write.coach`,{name:s}):f(`write.hint`),onSend:t=>e.model.send(t,{audience:a}),onTyping:n=>{a===`all`&&t.send({op:`typing`,session:e.session,on:n})
},before:r&&o(`fieldset`,{class:`switch`,children:[o(`legend`,{class:`unseen`,children:K(`write.to`)}),[`all`,`staff`].map(t=>o(`label`,{children:[o(`input`,{type:`radio`,name:`to-${e.session}`,checked:a===t,onChange:()=>i.value=t}),t===`staff`&&o(ct,{size:`small`}),o(`span`,{class:`cut`,children:t===`staff`?K(`write.toColleagues`):K(`write.toCustomer`,{name:s})})]},t))]}),after:o(x,{type:`submit`,primary:!0,iconLabel:f(`write.send`),icon:rt,class:`send`})},a)}
var ca=[`unseen`,`coach`,`open`]
,la={join:`seat.part`,leave:`seat.part`}
;function ua({chat:e,supervisor:t}){let{model:n}=e
,r=e.summary.value
,a=_(r.nick,e.session)
,s=j(r.waitingSince)
,c=n.events.value.length===0
,l=r.queue?S(r.queue):r.service&&oe(r.service)
,u=r.agent===t.me
;return o(`article`,{class:`seat`,"aria-label":K(`seat.title`,{name:d(a)}),children:[o(`header`,{class:`tide ${s.heat}`,style:{"--t":s.part},children:[o(`h3`,{class:`cut`,dir:`auto`,children:c?K(`seat.loads`):a}),o(sr,{channel:r.channel}),o(`span`,{class:`soft cut grow small-text`,children:[l,r.agent&&K(`people.with`,{agent:d(i(r.agent))})].filter(Boolean).join(` · `)}),r.waitingSince&&o(`span`,{class:`time`,title:K(`seat.waits`,{time:k(s.seconds)}),children:k(s.seconds)}),!r.isClosed&&!c&&o(eo,{chat:e,name:a,supervisor:t}),o(x,{bare:!0,small:!0,iconLabel:K(`seat.leave`),icon:G,onClick:()=>t.leave(e)})]}),o(or,{model:n,canWrite:r.mode===`open`&&!r.isClosed,children:[o(ur,{model:n}),o(lr,{model:n,explain:P,describeWrite:e=>cr(e)??K(la[e.frame.op]??`seat.more`),onEdit:(t,{frame:n})=>{let r=e.draft(n.audience===`staff`?`staff`:`all`)
;r.value=r.value?`${t}
${r.value}`:t
}})]}),r.isClosed?o(`p`,{class:`under`,children:K(`seat.over`)}):o(`footer`,{children:[u?o(`p`,{class:`under`,children:[K(`seat.yours`),` `,o(`a`,{...tt(`watch`,`inbox`),children:K(`seat.desk`)})]}):o(da,{chat:e,supervisor:t}),(r.mode===`coach`||r.mode===`open`)&&o(sa,{chat:e,socket:t.socket,name:a})]})]})}
function da({chat:e,supervisor:t}){let{mode:n}=e.summary.value
;return o(`fieldset`,{class:`switch`,children:[o(`legend`,{class:`unseen`,children:K(`seat.part`)}),ca.map(r=>o(`label`,{children:[o(`input`,{type:`radio`,name:`part-${e.session}`,checked:n===r,onChange:()=>t.join(e,r)}),K(`seat.${r}`)]},r))]})}
function eo({chat:{session:e,summary:t},name:n,supervisor:r}){let{take:i}=r
,a=i.wanted.value.has(e)
;return o(c,{label:K(`seat.more`),icon:R,children:[o(x,{bare:!0,onClick:()=>r.dialog.value={what:`hand`,session:e,name:n},children:K(`act.hand`)}),t.value.agent!==r.me&&(a||i.isPossible)&&o(x,{bare:!0,disabled:a,onClick:()=>void i.go(e,t.value.agent||null),children:K(a?`act.taking`:`act.take`)}),o(x,{bare:!0,onClick:()=>r.dialog.value={what:`routing`,session:e,name:n},children:K(`act.routingLong`)}),o(x,{bare:!0,onClick:()=>r.dialog.value={what:`close`,session:e,name:n},children:K(`act.close`)})]})}
function to({supervisor:e}){let t=e.chats.value
,n=t.filter(({summary:e})=>e.value.isOver).length
,r=e.followed.value.filter(e=>!t.some(({followed:t})=>t===e))
;return o(`section`,{class:`seats`,"aria-label":K(`seats.title`),children:[(e.followed.value.length>0||n>0)&&o(`header`,{children:[e.followed.value.map(t=>o(`span`,{class:`chip`,children:[K(`seats.of`,{name:d(i(t))}),o(`button`,{type:`button`,class:`link`,"aria-label":K(`agents.unfollow`,{name:i(t)}),onClick:()=>e.unfollow(t),children:K(`seats.stop`)})]},t)),o(`span`,{class:`grow`}),n>0&&o(x,{bare:!0,small:!0,onClick:()=>e.dismissEnded(),children:K(`seats.clear`,{count:n})})]}),o(`div`,{class:`grid`,children:[t.map(t=>o(ua,{chat:t,supervisor:e},t.session)),r.map(e=>o(`p`,{class:`seat none`,children:K(`seats.quiet`,{name:d(i(e))})},e))]})]})}
var X={nick:``,customer:0,service:``,channel:``,queue:``,agent:``,mode:`none`,ownParty:0,waitingSince:``,isClosed:!1,isOver:!1}
,no={all:`open`,staff:`coach`,supervisors:`unseen`}
;function ro(e,t,n){switch(t.type){case`created`:return{...e,service:t.service,channel:t.channel??``};case`joined`:{let{party:r,role:i,nick:a=``,agent:o,audience:s=`all`}=t.party
;return i===`customer`?{...e,nick:a,customer:r}:o===n?{...e,ownParty:r,mode:no[String(s)]??`open`}:e}case`left`:return t.party===e.ownParty?{...e,ownParty:0,mode:`none`}:e;case`attachment_pending`:case`message`:return t.by===e.customer&&t.by?{...e,waitingSince:e.waitingSince||t.at}:t.audience===`all`&&(t.by!==void 0||t.external)?{...e,waitingSince:``}:e;case`notice`:return t.kind===`nick`&&t.by===e.customer?{...e,nick:t.nick??e.nick}:e;case`queued`:return{...e,queue:t.queue,agent:``,waitingSince:e.waitingSince||t.since||t.at};case`assigned`:return{...e,agent:t.agent};case`concluded`:return t.agent===e.agent?{...e,agent:``}:e;case`closed`:return{...e,isClosed:!0,waitingSince:``};case`stopped`:return{...e,isClosed:!0,isOver:!0,mode:`none`,waitingSince:``};default:return t.type,e}}
var Z=class{constructor(n,{socket:r,store:i,me:a,followed:o=``}){this.next=X,this.session=n,this.store=i,this.followed=o,this.model=r.open(n,{serverResumes:o!==``,onEvent:e=>{this.next=ro(this.next,e,a),ae(e)&&setTimeout(()=>t(n),an)
}}),this.summary=e(()=>this.model.events.value.length?this.next:X)
}
draft(e){return it(this.store,`session.${this.session}.draft.${e}`)}
join(e){let{thread:t}=this.model
;this.summary.value.ownParty&&t.post({op:`leave`,then:`keep`}),t.post({op:`join`,as:`supervisor`,audience:{unseen:`supervisors`,coach:`staff`,open:`all`}[e]})
}
}
,io=3e4
,ao=class{constructor(e){this.own=z(null),this.wanted=z(new Set),this.before=null,this.supervisor=e
}
get isPossible(){let{capacity:e=0,busy:t=0,load:n=t}=this.own.value??{}
;return n+this.wanted.value.size<e}
async go(e,t){this.want(e,!0),await(h()?this.pull(e,t):this.transferToSelf(e))
}
async pull(e,t){await this.supervisor.report(K(`take.done`),async()=>{let n={id:V(),...t?{from:t}:{}}
;await M(`POST /v1/sessions/{session}/pull`,{path:{session:e},body:n}),this.supervisor.monitor(e)
}),this.want(e,!1)
}
async transferToSelf(e){await this.supervisor.report(K(`take.comes`),async()=>{try{let t={id:V(),agent:this.supervisor.me}
;await M(`POST /v1/sessions/{session}/transfer`,{path:{session:e},body:t}),await this.ready()
}catch(t){throw this.want(e,!1),t}setTimeout(()=>this.givesUp(e),io)
})
}
receive({agent:e,offer:t}){e&&(this.own.value=e),t&&!h()&&this.answer(t)
}
async answer({reservation:e,session:t}){let n=this.wanted.value.has(t)
;if(!n&&!this.before)return;let r={path:{reservation:e},body:{id:V(),session:t}}
;if(!n)return void M(`POST /v1/offers/{reservation}/decline`,r).catch(()=>null);await this.supervisor.report(K(`take.done`),()=>M(`POST /v1/offers/{reservation}/accept`,r)),this.supervisor.monitor(t),this.want(t,!1)
}
givesUp(e){this.wanted.value.has(e)&&(this.want(e,!1),this.supervisor.feedback.value={text:K(`take.late`),isError:!0})
}
want(e,t){let n=new Set(this.wanted.value)
;t?n.add(e):n.delete(e),this.wanted.value=n,n.size===0&&this.back()
}
async ready(){let{value:e}=this.own
;e&&e.state!==`ready`&&!this.before&&(this.before=e.reason?{reason:e.reason}:{},await M(`POST /v1/agents/me/state`,{body:{id:V(),state:`ready`}}))
}
async back(){let{before:e}=this
;this.before=null,e&&await M(`POST /v1/agents/me/state`,{body:{id:V(),...e,state:`not_ready`}}).catch(()=>null)
}
}
,Q=200
,$=new rn(`sessionStorage`,`holdfast.watch.`)
,oo=class{constructor(e){this.board=z(null),this.chats=z([]),this.followed=z($.get(`followed`)??[]),this.feedback=z(null),this.dialog=z(null),this.trends=new nr($),this.isUnsupported=z(!1),this.stopTrends=()=>{},this.stopErasures=()=>{},this.boardRequestId=``,this.followRequests=new Map,this.me=e.agent,this.socket=new re(e,{store:$,onFrame:e=>this.receive(e),onConnect:()=>this.onConnect()}),this.take=new ao(this)
}
start(){let t=e(()=>Math.floor(O.value/6e4))
;this.stopTrends=A(()=>{this.board.value&&this.trends.add(this.board.value.queues,t.value*6e4)
}),this.stopErasures=l(e=>this.drop(e));
for(let e
 of $.get(`seats`)??[])this.monitor(e);
let{monitor:r}=n.peek()
;r&&(this.monitor(r),b({monitor:``})),this.socket.start()
}
stop(){this.stopTrends(),this.stopErasures(),this.socket.stop()
}
monitor(e){if(this.chats.value.some(t=>t.session===e))return;let t=new Z(e,{socket:this.socket,store:$,me:this.me})
;this.setChats([...this.chats.value,t]);
let n=A(()=>{t.model.events.value.length&&setTimeout(()=>this.enter(t,n),Q)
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
;M(`POST /v1/sessions/{session}/leave`,{path:{session:e.session},body:r}).catch(()=>null)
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
async transfer(e,t,n,r=``){await this.report(K(`done.handed`,{name:d(n)}),async()=>{let n={session:e}
;r&&await M(`POST /v1/sessions/{session}/notes`,{path:n,body:{id:V(),text:r}}),await M(`POST /v1/sessions/{session}/transfer`,{path:n,body:{id:V(),...t}})
})
}
async close(e){let t={path:{session:e},body:{id:V()}}
;await this.report(K(`done.closed`),()=>M(`POST /v1/sessions/{session}/close`,t))
}
async setAgentState(e,t,n){let r={path:{agent:e},body:{id:V(),state:n}}
;await this.report(K(`done.${n}`,{name:t}),()=>M(`POST /v1/agents/{agent}/state`,r))
}
async report(e,t){try{await t(),this.feedback.value={text:e,isError:!1}
}catch(e){if(!(e instanceof ue))throw e;this.feedback.value={text:P(e.details),isError:!0}
}}
onConnect(){W(),this.boardRequestId=V(),this.socket.send({op:`follow`,id:this.boardRequestId,what:`board`}),this.followRequests.clear();
for(let e
 of this.followed.value)this.requestFollow(e)
}
receive(e){let{board:t,followed:n,refused:r}=e
;t&&(this.board.value=t,this.refreshChoices(t)),n?.over?this.onFollowEnded(n.session,n.agent):n&&!this.chats.value.some(({session:e})=>e===n.session)&&this.setChats([...this.chats.value,new Z(n.session,{socket:this.socket,store:$,me:this.me,followed:n.agent})]),t?this.isUnsupported.value=!1:r&&r.id===this.boardRequestId?this.isUnsupported.value=!0:r&&this.onRejected(r),this.take.receive(e)
}
onRejected(e){let t=this.followRequests.get(e.id??``)
;t&&this.setFollowed(this.followed.value.filter(e=>e!==t)),this.feedback.value={text:P(e),isError:!0}
}
refreshChoices({queues:e}){let t=new Set(v.value?.queues.map(({queue:e})=>e))
;v.value&&e.some(({queue:e})=>!t.has(e))&&W()
}
onFollowEnded(e,t){let n=this.chats.value.find(t=>t.session===e)
;if(!n||n.summary.value.isClosed)return;if(n.followed===t)return this.drop(e);let{mode:r}=n.summary.value
;this.socket.rewatch(e),setTimeout(()=>{n.summary.value.mode===`none`&&this.enter(n,()=>{},r)
},Q)
}
drop(e){this.socket.close(e),this.setChats(this.chats.value.filter(t=>t.session!==e))
}
setChats(e){this.chats.value=e,$.set(`seats`,e.filter(({followed:e})=>!e).map(({session:e})=>e))
}
setFollowed(e){this.followed.value=e,$.set(`followed`,e)
}
}
;function so({who:e}){let t=F(()=>new oo(e),[])
;N(()=>(t.start(),()=>t.stop()),[]);
let r=t.board.value
,i=rr(r)
,a=t.chats.value.length>0||t.followed.value.length>0
;return o(se,{page:`watch`,socket:t.socket,status:o(ts,{supervisor:t}),children:[o(`main`,{class:`page ${a?`watching`:``}`,children:[o(`header`,{children:[o(`h1`,{children:K(`title`)}),o(lo,{}),o(uo,{}),o(`span`,{class:`grow`}),o(`a`,{class:`button bare low`,href:T({view:`open`,unit:n.value.unit??``}),children:[o(nn,{}),K(`conversations`)]}),o(`a`,{class:`button bare low`,href:function(){let e=n.value.unit
;return`${ne(`watch/wall`)}?${new URLSearchParams({...e?{unit:e}:{},limit:String(L.value)})}`}(),target:`_blank`,rel:`noopener opener`,children:[o(le,{}),K(`wall.open`)]})]}),o(es,{supervisor:t}),ut.value?r?o(co,{supervisor:t,board:r,backlog:i}):o(ns,{isOld:t.isUnsupported.value}):o(rs,{})]}),o(ni,{supervisor:t})]})}
function co({supervisor:e,board:t,backlog:r}){let i=e.trends.trend.value
,a=ir(t,n.value.unit??``)
,s=e.chats.value.length>0||e.followed.value.length>0
;return o(B,{children:[t.partial&&o(`p`,{class:`notice`,role:`status`,children:K(`board.partial`)}),o(ea,{board:t}),o(er,{board:a,backlog:r,trend:i}),o(`div`,{class:`split`,children:[o(`div`,{class:`stack`,children:[o(ra,{queues:a.queues,trend:i}),r&&o(di,{board:t,backlog:r}),s&&o(J,{agents:a.agents,supervisor:e})]}),s?o(to,{supervisor:e}):o(J,{agents:a.agents,supervisor:e})]})]})}
function lo(){let e=v.value?.units??[]
;if(e.length<2)return null;let t=K(`filter.unit`)
;return o(`select`,{class:`pick`,"aria-label":t,title:t,value:n.value.unit??``,onChange:({currentTarget:e})=>b({unit:e.value}),children:[o(`option`,{value:``,children:K(`filter.units`)}),e.map(({unit:e,title:t})=>o(`option`,{value:e,children:t||e},e))]})}
function uo(){let e=K(`filter.limit`)
,t=[...new Set([...nt,L.value])].sort((e,t)=>e-t)
;return o(`select`,{class:`pick`,"aria-label":e,title:e,value:L.value,onChange:({currentTarget:e})=>{at(Number(e.value)),b({limit:``})
},children:t.map(e=>o(`option`,{value:e,children:K(`filter.limitIs`,{time:k(e)})},e))})}
function es({supervisor:e}){let t=e.feedback.value
,n=w(0)
;return C(()=>{e.feedback.value&&(n.value=O.peek())
}),C(()=>{O.value-n.value>8e3&&e.feedback.peek()?.isError===!1&&(e.feedback.value=null)
}),o(`div`,{role:t?.isError?`alert`:`status`,class:`news ${t?.isError?`bad`:``}`,children:t&&o(B,{children:[o(`span`,{class:`grow`,children:t.text}),o(x,{bare:!0,small:!0,iconLabel:K(`news.away`),icon:G,onClick:()=>e.feedback.value=null})]})})}
function ts({supervisor:e}){let t=e.take.own.value?.busy??0
;return o(`span`,{children:t?K(`status.own`,{count:t}):K(`status.watch`)})}
var ns=({isOld:e})=>o(`p`,{class:`empty`,role:`status`,children:K(e?`board.old`:`board.waits`)})
,rs=()=>o(`div`,{class:`empty`,children:[o(`h2`,{children:K(`need.supervisor`)}),o(`p`,{children:K(`need.how`)}),o(`a`,{...tt(`watch`,`inbox`),children:K(`seat.desk`)})]})
,is=document.getElementById(`page`)
,as=function(e){if(e.monitor||!q.some(t=>e[t]))return null;let t=Object.entries(e).filter(([e])=>[...q,...ei].includes(e))
,n=ti.get(e.state??``)
;return{view:`open`,...Object.fromEntries(t),...n&&{state:n}}}(n.peek())
;await st(navigator.languages,te),as?location.replace(T(as)):is&&de(o(function(){let e=ot.value
;return e?o(so,{who:e},e.agent):o(m,{})},{}),is);
