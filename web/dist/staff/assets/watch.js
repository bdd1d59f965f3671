import{$r as e,A as t,B as n,C as r,D as i,Dn as a,E as o,En as s,Et as c,F as l,G as u,Gn as d,Gr as f,Hr as p,In as m,J as h,Kt as ee,Ln as g,Mn as _,Nn as v,Or as te,Q as ne,R as re,Rn as y,S as b,T as ie,Tt as x,Vn as S,W as ae,Wn as oe,X as se,Xn as ce,Xr as C,Yr as w,Yt as le,Z as T,_ as E,ai as D,at as O,br as ue,ct as k,di as de,dt as et,ei as A,et as j,f as tt,fn as nt,h as M,hr as rt,ir as N,li as P,m as it,mt as F,ni as I,nr as at,ot,p as L,qr as st,qt as ct,rn as R,st as lt,ti as z,tr as ut,ui as B,ut as dt,v as en,wr as V,x as H,xt as U,y as tn,yn as nn,yr as rn,z as an,zn as W,zt as G}from"./shared.js";import{t as on}from"./Routing.js";import{a as sn,c as cn,d as ln,f as K,i as un,l as dn,n as er,o as tr,r as nr,s as rr,t as ir,u as ar}from"./board.js";import{at as or,o as sr,s as cr}from"./channels.js";import{T as lr,_ as ur,v as dr}from"./talk.js";var q=[`state`,`queue`,`service`,`agent`,`text`]
,ei=[`unit`,`limit`]
,ti=new Map([[`open`,`active`],[`after`,`wrap_up`]])
;function ni({supervisor:e}){let t=e.dialog.value
;return t?t.what===`routing`?s(on,{...t,onClose:()=>e.dialog.value=null}):t.what===`hand`?s(ii,{asks:t,supervisor:e},t.session):s(ai,{asks:t,supervisor:e}):null}
function ri(){let e=v.value?.queues??[]
,t=v.value?.agents??[]
;return[...e.map(({queue:e})=>({value:`queue ${e}`,label:S(e),group:K(`hand.queue`)})),...t.map(e=>({value:`agent ${e.agent}`,label:en(e),hint:e.queues.map(S).join(`, `),group:K(`hand.colleague`)}))]}
function ii({asks:{session:e,name:t},supervisor:n}){let r=w(``)
,a=w(``)
,o=H(()=>[r.value.trim()])
,l=ri()
,u=()=>n.dialog.value=null
,d=t=>{let r=new FormData(t)
,o=String(r.get(`target`)??``).trim()
,s=i(l,o)
;if(!s){a.value=K(`hand.unknown`,{name:f(o)});
return}let[c=``,d=``]=s.value.split(/ (.*)/s)
;u(),n.transfer(e,c===`agent`?{agent:d}:{queue:d},s.label,String(r.get(`word`)??``).trim())
}
,p=K(`hand.title`,{name:f(t)})
;return s(U,{label:p,class:`ask`,onClose:u,children:s(`form`,{onSubmit:e=>{e.preventDefault(),d(e.currentTarget)
},children:[s(`h2`,{children:p}),s(ie,{name:`target`,label:K(`hand.to`),empty:o,choices:l,text:r.value,onText:e=>{r.value=e,a.value=``
},trouble:a.value}),s(c,{label:K(`hand.note`),name:`word`,lines:2}),s(`div`,{class:`row`,children:[s(x,{type:`submit`,primary:!0,children:K(`hand.go`)}),s(x,{onClick:u,children:K(`dialog.cancel`)})]})]})})}
function ai({asks:{session:e,name:t},supervisor:n}){let r=()=>n.dialog.value=null
,i=K(`close.title`,{name:f(t)})
;return s(U,{label:i,class:`ask`,onClose:r,children:s(`form`,{onSubmit:t=>{t.preventDefault(),r(),n.close(e)
},children:[s(`h2`,{children:i}),s(`p`,{children:K(`close.what`)}),s(`div`,{class:`row`,children:[s(x,{type:`submit`,primary:!0,children:K(`act.close`)}),s(x,{onClick:r,children:K(`dialog.cancel`)})]})]})})}
var oi=6e4
;function si(e,t,n){let r=new Map(e.map(e=>[e.agent,e]))
,i=(v.value?.agents??[]).filter(({units:e})=>!n||e.includes(n)).map(e=>({one:e,value:e.agent,label:e.nick,hint:[d(e.skills),...e.queues.map(S)].join(` `)}))
;return o(i,t).map(({one:e})=>r.get(e.agent)??{...e,busy:e.load,reason:null,since:null})}
function J({agents:e,supervisor:t}){let n=e.filter(({state:e})=>e===`ready`||e===`not_ready`).length
,i=w(``)
,[a,o]=[y.value?i.value.trim():``,r.value.unit??``]
,c=H(()=>a?[a]:[],o,!0)
,l=[...cn(a?si(e,a,o):e)].filter(([,e])=>e.length>0)
;return s(`section`,{class:y.value?`card agents many`:`card agents`,"aria-labelledby":`agents`,children:[s(`h2`,{id:`agents`,children:[K(`agents.title`),` `,s(`span`,{children:K(`agents.signedIn`,{count:n})})]}),y.value&&s(`div`,{class:`group`,children:s(`input`,{type:`search`,class:`field`,"aria-label":K(`agents.find`),placeholder:K(`agents.find`),value:i.value,onInput:({currentTarget:e})=>i.value=e.value})}),l.length===0&&s(`p`,{class:`none`,children:a?c:K(`agents.none`)}),l.map(([e,n])=>s(`div`,{class:`group`,children:[s(`h3`,{children:[K(`agents.${e}`),` `,s(`span`,{children:n.length})]}),s(`ul`,{class:e===`look`?`one`:``,children:n.map(n=>s(ui,{row:n,group:e,supervisor:t},n.agent))})]},e)),!y.value&&s(ci,{unit:o}),m()&&s(li,{})]})}
function ci({unit:e}){P(()=>{let e=setInterval(()=>void W(),oi)
;return()=>clearInterval(e)},[]);
let t=(v.value?.agents??[]).filter(t=>E(t)&&(!e||t.units.includes(e)))
;return t.length===0?null:s(`div`,{class:`group`,children:[s(`h3`,{children:[K(`agents.onLeave`),` `,s(`span`,{children:t.length})]}),s(`ul`,{class:`one`,children:t.map(e=>s(`li`,{children:[s(`a`,{class:`link`,href:T({view:`mine`,agent:e.agent}),children:e.nick}),s(`span`,{class:`end soft`,children:E(e)})]},e.agent))})]})}
function li(){let e=I(()=>new dt(()=>ce(`GET /v1/inbox/counts`,{})),[])
;P(()=>()=>e.cancel(),[]);
let t=e.data.value?.agents
;return s(`details`,{class:`group`,onToggle:({currentTarget:t})=>t.open&&void e.load(),children:[s(`summary`,{children:K(`agents.assigned`)}),!t?.length&&s(`p`,{class:`soft`,children:e.problem.value?et(e.problem.value):K(t?`agents.noneAssigned`:`board.waits`)}),s(`ul`,{class:`one`,children:t?.map(({agent:e,open:t,snoozed:n})=>s(`li`,{children:[s(`a`,{class:`link`,href:T({view:`mine`,agent:e}),children:tn(e)}),s(`span`,{class:`end soft`,children:K(`agents.counts`,{open:t,snoozed:n})})]},e))})]})}
function ui({row:e,group:t,supervisor:n}){let{agent:r,nick:i,busy:a,capacity:o,reason:c,since:u}=e
,p=n.followed.value.includes(r)
,m=f(i)
,h=ar(e)
,_=e.state===`ready`?`not_ready`:`ready`
,v=d(e.skills)
;return s(`li`,{children:[s(`button`,{type:`button`,class:`link`,"aria-pressed":p,title:K(p?`agents.unfollow`:`agents.follow`,{name:m}),onClick:()=>p?n.unfollow(r):n.follow(r),children:[s(`span`,{class:`cut`,dir:`auto`,children:i}),s(ee,{size:`small`})]}),t===`look`&&s(`span`,{class:`soft cut grow`,children:K(`agents.lost`,{count:a})}),t===`away`&&s(`span`,{class:`soft cut grow`,children:c===`no_answer`?K(`agents.noAnswer`):c}),t===`away`&&h===0?s(`span`,{class:`end soft`,children:u?k(ot(u)):``}):s(`a`,{class:`load end`,title:K(`agents.listOf`,{name:m}),href:T({view:`mine`,agent:r}),children:[s(`span`,{class:`full`,style:{"--t":o?Math.min(1,h/o):1}}),K(`agents.load`,{busy:h,capacity:o})]}),t!==`look`&&g()&&s(l,{label:K(`agents.actions`,{name:m}),icon:R,children:[v&&s(`p`,{class:`soft`,children:K(`agents.skills`,{skills:v})}),s(x,{bare:!0,onClick:()=>void n.setAgentState(r,m,_),children:K(`agents.${_}`)})]})]})}
function di({board:e,backlog:t}){let n=new Map(sn(t))
,r=[...new Set([...n.keys(),...(e.today?.inbox??[]).map(({channel:e})=>e)])]
;return r.length===0?null:s(`section`,{class:`card`,"aria-labelledby":`backlog`,children:[s(`h2`,{id:`backlog`,children:[K(`backlog.title`),` `,s(`span`,{children:K(t.partial?`backlog.partial`:`queues.order`)})]}),s(`table`,{class:`backlog`,children:[s(`thead`,{children:s(`tr`,{children:[s(`th`,{scope:`col`,children:K(`inbox.channel`)}),[`backlog.waiting`,`backlog.followUps`,`backlog.oldest`,`backlog.inTime`].map(e=>s(`th`,{scope:`col`,class:`n`,children:K(e)},e))]})}),s(`tbody`,{children:r.map(t=>{let{waiting:r=0,follow_up:i=0,oldest_since:a=null}=n.get(t)??{}
;return s(`tr`,{children:[s(`th`,{scope:`row`,children:[s(`span`,{class:`tide`,style:{"--t":0}}),_(t)]}),s(`td`,{class:`n`,children:r}),s(`td`,{class:`n`,children:i}),s(`td`,{class:`n`,children:a?lt(ot(a)):`–`}),s(`td`,{class:`n`,children:tr(e,t)})]},t)})})]})]})}
function ea({board:e}){let t=[...e.waiting,...e.open.filter(dn)].filter(({overdue:e})=>e).length
;return s(`div`,{role:`alert`,class:t?`news bad`:`news`,children:[t>0&&s(`span`,{class:`grow`,children:K(`overdue.count`,{count:t})}),t>0&&s(`a`,{class:`button low`,href:T({view:`open`,state:`overdue`}),children:K(`overdue.show`)})]})}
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
;return s(`section`,{class:`card`,"aria-labelledby":`queues`,children:[s(`h2`,{id:`queues`,children:[K(`queues.title`),` `,s(`span`,{children:K(`queues.order`)})]}),e.length===0?s(`p`,{class:`none`,children:K(`queues.none`)}):s(`table`,{class:`queues`,...r,children:[s(`thead`,{children:s(`tr`,{children:[s(`th`,{scope:`col`,children:s(`span`,{class:`unseen`,children:K(`queues.name`)})}),s(`th`,{scope:`col`,class:`n`,children:K(`queues.line`)}),s(`th`,{scope:`col`,class:`n`,children:K(`queues.longest`)}),s(`th`,{scope:`col`,class:`n estimate`,children:K(`queues.estimate`)}),s(`th`,{scope:`col`,class:`hour`,children:K(`queues.hour`)}),s(`th`,{scope:`col`,class:`n`,children:K(`queues.room`)}),s(`th`,{scope:`col`,class:`n`,children:K(`queues.staffed`)})]})}),s(`tbody`,{children:n.map(({row:e})=>s(ia,{row:e,trend:t},e.queue))})]})]})}
function ia({row:e,trend:t}){let{queue:n,waiting:r,longest_since:i,ready:a,staffed:o}=e
,c=M(i)
,l=S(n)
;return s(`tr`,{class:c.heat,children:[s(`th`,{scope:`row`,children:[s(`span`,{class:`tide ${c.heat}`,style:{"--t":c.part}}),s(`a`,{class:`link cut`,dir:`auto`,title:K(`queues.show`,{queue:l}),href:T({view:`open`,queue:n}),children:l})]}),s(`td`,{class:`n`,children:r}),s(`td`,{class:`n time`,children:i?k(c.seconds):`–`}),s(`td`,{class:`n estimate`,children:r>0&&typeof e.wait_s==`number`?k(e.wait_s):`–`}),s(`td`,{class:`hour`,children:s(oa,{counts:un(t,n,O.value)})}),s(`td`,{class:`n ${r>0&&a===0?`bad`:``}`,children:a}),s(`td`,{class:`n`,children:o})]})}
var Y=110
,aa=20
;function oa({counts:e}){let t=Math.max(0,...e.map(e=>e??0))
,n=Y/(e.length-1)
,r=(e,r)=>`${(r*n).toFixed(1)} ${(18-e/Math.max(4,t)*16).toFixed(1)}`
,i=e.map((t,n)=>t===void 0?``:`${e[n-1]===void 0?`M`:`L`}${r(t,n)}`).join(``)
;return s(`svg`,{class:`spark`,viewBox:`0 0 ${Y} ${aa}`,role:`img`,"aria-label":K(`queues.hourIs`,{most:t}),children:s(`path`,{d:i})})}
function sa({chat:e,socket:t,name:n}){let r=e.summary.value.mode===`open`
,i=w(`all`)
,a=r?i.value:`staff`
,o=f(n)
;return s(lr,{class:a===`staff`?`whispers`:``,draft:e.draft(a),label:a===`staff`?K(`write.coach`,{name:o}):p(`write.label`),hint:a===`staff`?K(`write.coach`,{name:o}):p(`write.hint`),onSend:t=>e.model.send(t,{audience:a}),onTyping:n=>{a===`all`&&t.send({op:`typing`,session:e.session,on:n})
},before:r&&s(`fieldset`,{class:`switch`,children:[s(`legend`,{class:`unseen`,children:K(`write.to`)}),[`all`,`staff`].map(t=>s(`label`,{children:[s(`input`,{type:`radio`,name:`to-${e.session}`,checked:a===t,onChange:()=>i.value=t}),t===`staff`&&s(ct,{size:`small`}),s(`span`,{class:`cut`,children:t===`staff`?K(`write.toColleagues`):K(`write.toCustomer`,{name:o})})]},t))]}),after:s(x,{type:`submit`,primary:!0,iconLabel:p(`write.send`),icon:nt,class:`send`})},a)}
var ca=[`unseen`,`coach`,`open`]
,la={join:`seat.part`,leave:`seat.part`}
;function ua({chat:e,supervisor:n}){let{model:r}=e
,i=e.summary.value
,o=t(i.nick,e.session)
,c=M(i.waitingSince)
,l=r.events.value.length===0
,u=i.queue?S(i.queue):i.service&&oe(i.service)
,d=i.agent===n.me
;return s(`article`,{class:`seat`,"aria-label":K(`seat.title`,{name:f(o)}),children:[s(`header`,{class:`tide ${c.heat}`,style:{"--t":c.part},children:[s(`h3`,{class:`cut`,dir:`auto`,children:l?K(`seat.loads`):o}),s(or,{channel:i.channel}),s(`span`,{class:`soft cut grow small-text`,children:[u,i.agent&&K(`people.with`,{agent:f(a(i.agent))})].filter(Boolean).join(` · `)}),i.waitingSince&&s(`span`,{class:`time`,title:K(`seat.waits`,{time:k(c.seconds)}),children:k(c.seconds)}),!i.isClosed&&!l&&s(eo,{chat:e,name:o,supervisor:n}),s(x,{bare:!0,small:!0,iconLabel:K(`seat.leave`),icon:G,onClick:()=>n.leave(e)})]}),s(sr,{model:r,canWrite:i.mode===`open`&&!i.isClosed,children:[s(ur,{model:r}),s(dr,{model:r,explain:F,describeWrite:e=>cr(e)??K(la[e.frame.op]??`seat.more`),onEdit:(t,{frame:n})=>{let r=e.draft(n.audience===`staff`?`staff`:`all`)
;r.value=r.value?`${t}
${r.value}`:t
}})]}),i.isClosed?s(`p`,{class:`under`,children:K(`seat.over`)}):s(`footer`,{children:[d?s(`p`,{class:`under`,children:[K(`seat.yours`),` `,s(`a`,{...j(`watch`,`inbox`),children:K(`seat.desk`)})]}):s(da,{chat:e,supervisor:n}),(i.mode===`coach`||i.mode===`open`)&&s(sa,{chat:e,socket:n.socket,name:o})]})]})}
function da({chat:e,supervisor:t}){let{mode:n}=e.summary.value
;return s(`fieldset`,{class:`switch`,children:[s(`legend`,{class:`unseen`,children:K(`seat.part`)}),ca.map(r=>s(`label`,{children:[s(`input`,{type:`radio`,name:`part-${e.session}`,checked:n===r,onChange:()=>t.join(e,r)}),K(`seat.${r}`)]},r))]})}
function eo({chat:{session:e,summary:t},name:n,supervisor:r}){let{take:i}=r
,a=i.wanted.value.has(e)
;return s(l,{label:K(`seat.more`),icon:R,children:[s(x,{bare:!0,onClick:()=>r.dialog.value={what:`hand`,session:e,name:n},children:K(`act.hand`)}),t.value.agent!==r.me&&(a||i.isPossible)&&s(x,{bare:!0,disabled:a,onClick:()=>void i.go(e,t.value.agent||null),children:K(a?`act.taking`:`act.take`)}),s(x,{bare:!0,onClick:()=>r.dialog.value={what:`routing`,session:e,name:n},children:K(`act.routingLong`)}),s(x,{bare:!0,onClick:()=>r.dialog.value={what:`close`,session:e,name:n},children:K(`act.close`)})]})}
function to({supervisor:e}){let t=e.chats.value
,n=t.filter(({summary:e})=>e.value.isOver).length
,r=e.followed.value.filter(e=>!t.some(({followed:t})=>t===e))
;return s(`section`,{class:`seats`,"aria-label":K(`seats.title`),children:[(e.followed.value.length>0||n>0)&&s(`header`,{children:[e.followed.value.map(t=>s(`span`,{class:`chip`,children:[K(`seats.of`,{name:f(a(t))}),s(`button`,{type:`button`,class:`link`,"aria-label":K(`agents.unfollow`,{name:a(t)}),onClick:()=>e.unfollow(t),children:K(`seats.stop`)})]},t)),s(`span`,{class:`grow`}),n>0&&s(x,{bare:!0,small:!0,onClick:()=>e.dismissEnded(),children:K(`seats.clear`,{count:n})})]}),s(`div`,{class:`grid`,children:[t.map(t=>s(ua,{chat:t,supervisor:e},t.session)),r.map(e=>s(`p`,{class:`seat none`,children:K(`seats.quiet`,{name:f(a(e))})},e))]})]})}
var X={nick:``,customer:0,service:``,channel:``,queue:``,agent:``,mode:`none`,ownParty:0,waitingSince:``,isClosed:!1,isOver:!1}
,no={all:`open`,staff:`coach`,supervisors:`unseen`}
;function ro(e,t,n){switch(t.type){case`created`:return{...e,service:t.service,channel:t.channel??``};case`joined`:{let{party:r,role:i,nick:a=``,agent:o,audience:s=`all`}=t.party
;return i===`customer`?{...e,nick:a,customer:r}:o===n?{...e,ownParty:r,mode:no[String(s)]??`open`}:e}case`left`:return t.party===e.ownParty?{...e,ownParty:0,mode:`none`}:e;case`attachment_pending`:case`message`:return t.by===e.customer&&t.by?{...e,waitingSince:e.waitingSince||t.at}:t.audience===`all`&&(t.by!==void 0||t.external)?{...e,waitingSince:``}:e;case`notice`:return t.kind===`nick`&&t.by===e.customer?{...e,nick:t.nick??e.nick}:e;case`queued`:return{...e,queue:t.queue,agent:``,waitingSince:e.waitingSince||t.since||t.at};case`assigned`:return{...e,agent:t.agent};case`concluded`:return t.agent===e.agent?{...e,agent:``}:e;case`closed`:return{...e,isClosed:!0,waitingSince:``};case`stopped`:return{...e,isClosed:!0,isOver:!0,mode:`none`,waitingSince:``};default:return t.type,e}}
var Z=class{constructor(t,{socket:r,store:i,me:a,followed:o=``}){this.next=X,this.session=t,this.store=i,this.followed=o,this.model=r.open(t,{serverResumes:o!==``,onEvent:e=>{this.next=ro(this.next,e,a),ae(e)&&setTimeout(()=>n(t),an)
}}),this.summary=e(()=>this.model.events.value.length?this.next:X)
}
draft(e){return rt(this.store,`session.${this.session}.draft.${e}`)}
join(e){let{thread:t}=this.model
;this.summary.value.ownParty&&t.post({op:`leave`,then:`keep`}),t.post({op:`join`,as:`supervisor`,audience:{unseen:`supervisors`,coach:`staff`,open:`all`}[e]})
}
}
,io=3e4
,ao=class{constructor(e){this.own=z(null),this.wanted=z(new Set),this.before=null,this.supervisor=e
}
get isPossible(){let{capacity:e=0,busy:t=0,load:n=t}=this.own.value??{}
;return n+this.wanted.value.size<e}
async go(e,t){this.want(e,!0),await(g()?this.pull(e,t):this.transferToSelf(e))
}
async pull(e,t){await this.supervisor.report(K(`take.done`),async()=>{let n={id:V(),...t?{from:t}:{}}
;await N(`POST /v1/sessions/{session}/pull`,{path:{session:e},body:n}),this.supervisor.monitor(e)
}),this.want(e,!1)
}
async transferToSelf(e){await this.supervisor.report(K(`take.comes`),async()=>{try{let t={id:V(),agent:this.supervisor.me}
;await N(`POST /v1/sessions/{session}/transfer`,{path:{session:e},body:t}),await this.ready()
}catch(t){throw this.want(e,!1),t}setTimeout(()=>this.givesUp(e),io)
})
}
receive({agent:e,offer:t}){e&&(this.own.value=e),t&&!g()&&this.answer(t)
}
async answer({reservation:e,session:t}){let n=this.wanted.value.has(t)
;if(!n&&!this.before)return;let r={path:{reservation:e},body:{id:V(),session:t}}
;if(!n)return void N(`POST /v1/offers/{reservation}/decline`,r).catch(()=>null);await this.supervisor.report(K(`take.done`),()=>N(`POST /v1/offers/{reservation}/accept`,r)),this.supervisor.monitor(t),this.want(t,!1)
}
givesUp(e){this.wanted.value.has(e)&&(this.want(e,!1),this.supervisor.feedback.value={text:K(`take.late`),isError:!0})
}
want(e,t){let n=new Set(this.wanted.value)
;t?n.add(e):n.delete(e),this.wanted.value=n,n.size===0&&this.back()
}
async ready(){let{value:e}=this.own
;e&&e.state!==`ready`&&!this.before&&(this.before=e.reason?{reason:e.reason}:{},await N(`POST /v1/agents/me/state`,{body:{id:V(),state:`ready`}}))
}
async back(){let{before:e}=this
;this.before=null,e&&await N(`POST /v1/agents/me/state`,{body:{id:V(),...e,state:`not_ready`}}).catch(()=>null)
}
}
,Q=200
,$=new rn(`sessionStorage`,`holdfast.watch.`)
,oo=class{constructor(e){this.board=z(null),this.chats=z([]),this.followed=z($.get(`followed`)??[]),this.feedback=z(null),this.dialog=z(null),this.trends=new nr($),this.isUnsupported=z(!1),this.stopTrends=()=>{},this.stopErasures=()=>{},this.boardRequestId=``,this.followRequests=new Map,this.me=e.agent,this.socket=new re(e,{store:$,onFrame:e=>this.receive(e),onConnect:()=>this.onConnect()}),this.take=new ao(this)
}
start(){let t=e(()=>Math.floor(O.value/6e4))
;this.stopTrends=A(()=>{this.board.value&&this.trends.add(this.board.value.queues,t.value*6e4)
}),this.stopErasures=u(e=>this.drop(e));
for(let e
 of $.get(`seats`)??[])this.monitor(e);
let{monitor:n}=r.peek()
;n&&(this.monitor(n),b({monitor:``})),this.socket.start()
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
;N(`POST /v1/sessions/{session}/leave`,{path:{session:e.session},body:r}).catch(()=>null)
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
async transfer(e,t,n,r=``){await this.report(K(`done.handed`,{name:f(n)}),async()=>{let n={session:e}
;r&&await N(`POST /v1/sessions/{session}/notes`,{path:n,body:{id:V(),text:r}}),await N(`POST /v1/sessions/{session}/transfer`,{path:n,body:{id:V(),...t}})
})
}
async close(e){let t={path:{session:e},body:{id:V()}}
;await this.report(K(`done.closed`),()=>N(`POST /v1/sessions/{session}/close`,t))
}
async setAgentState(e,t,n){let r={path:{agent:e},body:{id:V(),state:n}}
;await this.report(K(`done.${n}`,{name:t}),()=>N(`POST /v1/agents/{agent}/state`,r))
}
async report(e,t){try{await t(),this.feedback.value={text:e,isError:!1}
}catch(e){if(!(e instanceof ue))throw e;this.feedback.value={text:F(e.details),isError:!0}
}}
onConnect(){W(),this.boardRequestId=V(),this.socket.send({op:`follow`,id:this.boardRequestId,what:`board`}),this.followRequests.clear();
for(let e
 of this.followed.value)this.requestFollow(e)
}
receive(e){let{board:t,followed:n,refused:r}=e
;t&&(this.board.value=t,this.refreshChoices(t)),n?.over?this.onFollowEnded(n.session,n.agent):n&&!this.chats.value.some(({session:e})=>e===n.session)&&this.setChats([...this.chats.value,new Z(n.session,{socket:this.socket,store:$,me:this.me,followed:n.agent})]),t?this.isUnsupported.value=!1:r&&r.id===this.boardRequestId?this.isUnsupported.value=!0:r&&this.onRejected(r),this.take.receive(e)
}
onRejected(e){let t=this.followRequests.get(e.id??``)
;t&&this.setFollowed(this.followed.value.filter(e=>e!==t)),this.feedback.value={text:F(e),isError:!0}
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
;function so({who:e}){let t=I(()=>new oo(e),[])
;P(()=>(t.start(),()=>t.stop()),[]);
let n=t.board.value
,i=rr(n)
,a=t.chats.value.length>0||t.followed.value.length>0
;return s(se,{page:`watch`,socket:t.socket,status:s(ts,{supervisor:t}),children:[s(`main`,{class:`page ${a?`watching`:``}`,children:[s(`header`,{children:[s(`h1`,{children:K(`title`)}),s(lo,{}),s(uo,{}),s(`span`,{class:`grow`}),s(`a`,{class:`button bare low`,href:T({view:`open`,unit:r.value.unit??``}),children:[s(nn,{}),K(`conversations`)]}),s(`a`,{class:`button bare low`,href:function(){let e=r.value.unit
;return`${ne(`watch/wall`)}?${new URLSearchParams({...e?{unit:e}:{},limit:String(L.value)})}`}(),target:`_blank`,rel:`noopener opener`,children:[s(le,{}),K(`wall.open`)]})]}),s(es,{supervisor:t}),ut.value?n?s(co,{supervisor:t,board:n,backlog:i}):s(ns,{isOld:t.isUnsupported.value}):s(rs,{})]}),s(ni,{supervisor:t})]})}
function co({supervisor:e,board:t,backlog:n}){let i=e.trends.trend.value
,a=ir(t,r.value.unit??``)
,o=e.chats.value.length>0||e.followed.value.length>0
;return s(B,{children:[t.partial&&s(`p`,{class:`notice`,role:`status`,children:K(`board.partial`)}),s(ea,{board:t}),s(er,{board:a,backlog:n,trend:i}),s(`div`,{class:`split`,children:[s(`div`,{class:`stack`,children:[s(ra,{queues:a.queues,trend:i}),n&&s(di,{board:t,backlog:n}),o&&s(J,{agents:a.agents,supervisor:e})]}),o?s(to,{supervisor:e}):s(J,{agents:a.agents,supervisor:e})]})]})}
function lo(){let e=v.value?.units??[]
;if(e.length<2)return null;let t=K(`filter.unit`)
;return s(`select`,{class:`pick`,"aria-label":t,title:t,value:r.value.unit??``,onChange:({currentTarget:e})=>b({unit:e.value}),children:[s(`option`,{value:``,children:K(`filter.units`)}),e.map(({unit:e,title:t})=>s(`option`,{value:e,children:t||e},e))]})}
function uo(){let e=K(`filter.limit`)
,t=[...new Set([...tt,L.value])].sort((e,t)=>e-t)
;return s(`select`,{class:`pick`,"aria-label":e,title:e,value:L.value,onChange:({currentTarget:e})=>{it(Number(e.value)),b({limit:``})
},children:t.map(e=>s(`option`,{value:e,children:K(`filter.limitIs`,{time:k(e)})},e))})}
function es({supervisor:e}){let t=e.feedback.value
,n=w(0)
;return C(()=>{e.feedback.value&&(n.value=O.peek())
}),C(()=>{O.value-n.value>8e3&&e.feedback.peek()?.isError===!1&&(e.feedback.value=null)
}),s(`div`,{role:t?.isError?`alert`:`status`,class:`news ${t?.isError?`bad`:``}`,children:t&&s(B,{children:[s(`span`,{class:`grow`,children:t.text}),s(x,{bare:!0,small:!0,iconLabel:K(`news.away`),icon:G,onClick:()=>e.feedback.value=null})]})})}
function ts({supervisor:e}){let t=e.take.own.value?.busy??0
;return s(`span`,{children:t?K(`status.own`,{count:t}):K(`status.watch`)})}
var ns=({isOld:e})=>s(`p`,{class:`empty`,role:`status`,children:K(e?`board.old`:`board.waits`)})
,rs=()=>s(`div`,{class:`empty`,children:[s(`h2`,{children:K(`need.supervisor`)}),s(`p`,{children:K(`need.how`)}),s(`a`,{...j(`watch`,`inbox`),children:K(`seat.desk`)})]})
,is=document.getElementById(`page`)
,as=function(e){if(e.monitor||!q.some(t=>e[t]))return null;let t=Object.entries(e).filter(([e])=>[...q,...ei].includes(e))
,n=ti.get(e.state??``)
;return{view:`open`,...Object.fromEntries(t),...n&&{state:n}}}(r.peek())
;await st(navigator.languages,te),as?location.replace(T(as)):is&&de(s(function(){let e=at.value
;return e?s(so,{who:e},e.agent):s(h,{})},{}),is);
