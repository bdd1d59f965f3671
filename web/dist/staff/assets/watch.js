const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./monitored-PendingApproval.js`,`./runs.js`,`./shared.js`,`./shared.css`]))=>i.map(i=>d[i])
;import{$,A as it,An as m,B as ut,Br as i,Bt as a,C as o,D as s,En as c,Fn as l,G,Gr as N,H,Ht as p,I,In as h,Ir as g,Jn as _,Kr as w,L,M as ee,Mt as M,Nn as u,Nr as S,Pr as te,Rr as e,S as ne,Tn as re,U,Vn as ie,Vr as T,W as ae,Wr as E,X,Xn as O,Xr as k,Xt as A,Z,an,b,d,dr,ei as P,et as F,f,fn as ce,g as le,h as ue,hr as y,j as de,jn as R,kn as et,l as tt,m as at,mt as ct,ni as t,nt,or,ot as z,qn as st,qr as B,rt,ti as V,tt as n,u as lt,ur as r,v,vt as W,w as dt,x,xn as K,yn as q,yr as en,yt as tn,zt as nn}from"./shared.js";import{t as rn}from"./Routing.js";import{a as oe,c as J,d as on,f as sn,i as cn,l as ln,n as un,o as dn,p as Y,r as er,s as tr,t as nr,u as rr}from"./board.js";import{a as ir,o as ar,ot}from"./channels.js";import{N as sr,T as cr,d as lr,w as ur}from"./talk.js";function se({supervisor:e}){let t=e.dialog.value
;return t?t.kind===`routing`?q(rn,{...t,onClose:()=>e.dialog.value=null}):t.kind===`hand`?q(ei,{request:t,supervisor:e},t.session):q(ti,{request:t,supervisor:e}):null}
function ei({request:{session:e,name:t},supervisor:n}){let r=i(``)
,a=i(``)
,s=v(()=>[r.value.trim()])
,l=function(){let e=c.value?.queues??[]
,t=c.value?.agents??[]
;return[...e.map(({queue:e})=>({value:`queue ${e}`,label:u(e),group:Y(`hand.queue`)})),...t.map(e=>({value:`agent ${e.agent}`,label:ue(e),hint:e.queues.map(u).join(`, `),group:Y(`hand.colleague`)}))]}()
,G=()=>n.dialog.value=null
,N=t=>{let r=new FormData(t)
,i=String(r.get(`target`)??``).trim()
,s=o(l,i)
;if(!s){a.value=Y(`hand.unknown`,{name:g(i)});
return}let[c=``,N=``]=s.value.split(/ (.*)/s)
;G(),n.transfer(e,c===`agent`?{agent:N}:{queue:N},s.label,String(r.get(`word`)??``).trim())
}
,H=Y(`hand.title`,{name:g(t)})
;return q(ct,{label:H,class:`ask`,onClose:G,children:q(`form`,{onSubmit:e=>{e.preventDefault(),N(e.currentTarget)
},children:[q(`h2`,{children:H}),q(ne,{name:`target`,label:Y(`hand.to`),emptyText:s,choices:l,text:r.value,onText:e=>{r.value=e,a.value=``
},error:a.value}),q(tn,{label:Y(`hand.note`),name:`word`,lines:2}),q(`div`,{class:`row`,children:[q(W,{type:`submit`,primary:!0,children:Y(`hand.go`)}),q(W,{onClick:G,children:Y(`dialog.cancel`)})]})]})})}
function ti({request:e,supervisor:t}){let n=()=>t.dialog.value=null
,r=Y(`close.title`,{name:g(e.name)})
;return q(ct,{label:r,class:`ask`,onClose:n,children:q(`form`,{onSubmit:r=>{r.preventDefault(),n(),t.close(e)
},children:[q(`h2`,{children:r}),q(`p`,{children:Y(`close.what`)}),q(`div`,{class:`row`,children:[q(W,{type:`submit`,primary:!0,children:Y(`act.close`)}),q(W,{onClick:n,children:Y(`dialog.cancel`)})]})]})})}
function ni({agents:e,supervisor:t,workOf:n}){let r=e.filter(({state:e})=>e===`ready`||e===`not_ready`).length
,a=i(``)
,[o,s]=[m.value?a.value.trim():``,x.value.unit??``]
,l=v(()=>o?[o]:[],s,!0)
,G=[...ln(o?function(e,t,n){let r=new Map(e.map(e=>[e.agent,e]))
,i=(c.value?.agents??[]).filter(({units:e})=>!n||e.includes(n)).map(e=>({one:e,value:e.agent,label:e.nick,hint:[h(e.skills),...e.queues.map(u)].join(` `)}))
;return dt(i,t).map(({one:e})=>r.get(e.agent)??{...e,busy:e.load,reason:null,since:null})}(e,o,s):e)].filter(([,e])=>e.length>0)
;return q(`section`,{class:m.value?`card agents many`:`card agents`,"aria-labelledby":`agents`,children:[q(`h2`,{id:`agents`,children:[Y(`agents.title`),` `,q(`span`,{children:Y(`agents.signedIn`,{count:r})})]}),m.value&&q(`div`,{class:`group`,children:q(`input`,{type:`search`,class:`field`,"aria-label":Y(`agents.find`),placeholder:Y(`agents.find`),value:a.value,onInput:({currentTarget:e})=>a.value=e.value})}),G.length===0&&q(`p`,{class:`none`,children:o?l:Y(`agents.none`)}),G.map(([e,r])=>q(`div`,{class:`group`,children:[q(`h3`,{children:[Y(`agents.${e}`),` `,q(`span`,{children:r.length})]}),q(`ul`,{class:e===`look`?`one`:``,children:r.map(r=>q(ai,{row:r,group:e,supervisor:t,workOf:n},r.agent))})]},e)),!m.value&&q(ri,{unit:s}),et()&&q(ii,{})]})}
function ri({unit:e}){P(()=>{let e=setInterval(()=>void R(),6e4)
;return()=>clearInterval(e)},[]);
let t=(c.value?.agents??[]).filter(t=>at(t)&&(!e||t.units.includes(e)))
;return t.length===0?null:q(`div`,{class:`group`,children:[q(`h3`,{children:[Y(`agents.onLeave`),` `,q(`span`,{children:t.length})]}),q(`ul`,{class:`one`,children:t.map(e=>q(`li`,{children:[q(`a`,{class:`link`,href:U({view:`mine`,agent:e.agent}),children:e.nick}),q(`span`,{class:`end soft`,children:at(e)})]},e.agent))})]})}
function ii(){let e=B(()=>new nt(()=>ie(`GET /v1/inbox/counts`,{})),[])
;P(()=>()=>e.cancel(),[]);
let t=e.data.value?.agents
;return q(`details`,{class:`group`,onToggle:({currentTarget:t})=>t.open&&void e.load(),children:[q(`summary`,{children:Y(`agents.assigned`)}),!t?.length&&q(`p`,{class:`soft`,children:e.problem.value?rt(e.problem.value):Y(t?`agents.noneAssigned`:`board.waits`)}),q(`ul`,{class:`one`,children:t?.map(({agent:e,open:t,snoozed:n})=>q(`li`,{children:[q(`a`,{class:`link`,href:U({view:`mine`,agent:e}),children:le(e)}),q(`span`,{class:`end soft`,children:Y(`agents.counts`,{open:t,snoozed:n})})]},e))})]})}
function ai({row:e,group:t,supervisor:n,workOf:r}){let{agent:i,nick:a,busy:o,capacity:c,reason:l,since:G}=e
,N=n.followed.value.includes(i)
,H=g(a)
,p=on(e)
,I=e.state===`ready`?`not_ready`:`ready`
,_=h(e.skills)
,{waiting:w,replies:L}=r(i)
;return q(`li`,{children:[q(`button`,{type:`button`,class:`link`,"aria-pressed":N,title:Y(N?`agents.unfollow`:`agents.follow`,{name:H}),onClick:()=>N?n.unfollow(i):n.follow(i),children:[q(`span`,{class:`cut`,dir:`auto`,children:a}),q(nn,{size:`small`})]}),t===`look`&&q(`span`,{class:`soft cut grow`,children:Y(`agents.lost`,{count:o})}),t===`away`&&q(`span`,{class:`soft cut grow`,children:l===`no_answer`?Y(`agents.noAnswer`):l}),t===`away`&&p===0?q(`span`,{class:`end soft`,children:G?F(Z(G)):``}):q(`a`,{class:`load end`,title:Y(`agents.listOf`,{name:H}),href:U({view:`mine`,agent:i}),children:[q(`span`,{class:`full`,style:{"--t":c?Math.min(1,p/c):1}}),Y(`agents.load`,{busy:p,capacity:c})]}),t!==`look`&&q(s,{label:Y(`agents.actions`,{name:H}),icon:A,children:[_&&q(`p`,{class:`soft`,children:Y(`agents.skills`,{skills:_})}),q(W,{bare:!0,onClick:()=>void n.setAgentState(i,H,I),children:Y(`agents.${I}`)})]}),w+L>0&&q(`span`,{class:`soft small-text work`,children:Y(`agents.work`,{waiting:w,replies:L})})]})}
function oi({board:e,backlog:t}){let n=new Map(oe(t))
,r=[...new Set([...n.keys(),...(e.today?.inbox??[]).map(({channel:e})=>e)])]
;return r.length===0?null:q(`section`,{class:`card`,"aria-labelledby":`backlog`,children:[q(`h2`,{id:`backlog`,children:[Y(`backlog.title`),` `,q(`span`,{children:Y(t.partial?`backlog.partial`:`queues.order`)})]}),q(`table`,{class:`backlog`,children:[q(`thead`,{children:q(`tr`,{children:[q(`th`,{scope:`col`,children:Y(`inbox.channel`)}),[`backlog.waiting`,`backlog.followUps`,`backlog.oldest`,`backlog.inTime`].map(e=>q(`th`,{scope:`col`,class:`n`,children:Y(e)},e))]})}),q(`tbody`,{children:r.map(t=>{let{waiting:r=0,follow_up:i=0,oldest_since:a=null}=n.get(t)??{}
;return q(`tr`,{children:[q(`th`,{scope:`row`,children:[q(`span`,{class:`tide`,style:{"--t":0}}),re(t)]}),q(`td`,{class:`n`,children:r}),q(`td`,{class:`n`,children:i}),q(`td`,{class:`n`,children:a?$(Z(a)):`–`}),q(`td`,{class:`n`,children:dn(e,t)})]},t)})})]})]})}
function si({board:e}){let t=[...e.waiting,...e.open.filter(rr)].filter(({overdue:e})=>e).length
;return q(`div`,{role:`alert`,class:t?`news bad`:`news`,children:[t>0&&q(`span`,{class:`grow`,children:Y(`overdue.count`,{count:t})}),t>0&&q(`a`,{class:`button low`,href:U({view:`open`,state:`overdue`}),children:Y(`overdue.show`)})]})}
function ci(e,t,n=``){let r=i(!1)
,a=k(e)
,o=k(n)
,s=o.current===n
;o.current=n;
let c=r.value&&s?(function(e,t,n){let r=new Map(t.map(e=>[n(e),e]))
;return[...e.map(e=>{let t=r.get(n(e))
;return r.delete(n(e)),{row:t??e,gone:t===void 0}}),...[...r.values()].map(e=>({row:e,gone:!1}))]})(a.current,e,t):e.map(e=>({row:e,gone:!1}))
;a.current=c.map(({row:e})=>e);
let l=e=>()=>r.value=e
;return{list:c,hands:{onPointerEnter:l(!0),onPointerLeave:l(!1),onFocusIn:({target:e})=>{e.matches(`:focus-visible`)&&(r.value=!0)
},onFocusOut:({currentTarget:e,relatedTarget:t})=>{!e.contains(t)&&!e.matches(`:hover`)&&(r.value=!1)
}}}}
var li=[[`queues.line`,`n`],[`queues.longest`,`n`],[`queues.estimate`,`n estimate`],[`queues.hour`,`hour`]]
,ui=[[`backlog.title`,`n`],[`backlog.oldest`,`n`],[`backlog.replies`,`n estimate`],[`queues.line`,`n estimate`],[`queues.estimate`,`n estimate`]]
;function di({queues:e,trend:t,workOf:n}){let r=e=>e.waiting>0?2**53-1:n?.(e.queue).waiting??0
,{list:i,hands:a}=ci(sn(e).sort((e,t)=>r(t)-r(e)),({queue:e})=>e)
;return q(`section`,{class:`card`,"aria-labelledby":`queues`,children:[q(`h2`,{id:`queues`,children:[Y(`queues.title`),` `,q(`span`,{children:Y(`queues.order`)})]}),e.length===0?q(`p`,{class:`none`,children:Y(`queues.none`)}):q(`table`,{class:`queues`,...a,children:[q(`thead`,{children:q(`tr`,{children:[q(`th`,{scope:`col`,children:q(`span`,{class:`unseen`,children:Y(`queues.name`)})}),(n?ui:li).map(([e,t])=>q(`th`,{scope:`col`,class:t,children:Y(e)},e)),q(`th`,{scope:`col`,class:`n`,children:Y(`queues.room`)}),q(`th`,{scope:`col`,class:`n`,children:Y(`queues.staffed`)})]})}),q(`tbody`,{children:i.map(({row:e})=>q(ea,{row:e,trend:t,workOf:n},e.queue))})]})]})}
function ea({row:e,trend:t,workOf:n}){let{queue:r,waiting:i,longest_since:a,ready:o,staffed:s}=e
,c=f(a)
,l=u(r)
,G=n?.(r)
;return q(`tr`,{class:c.heat,children:[q(`th`,{scope:`row`,children:[q(`span`,{class:`tide ${c.heat}`,style:{"--t":c.part}}),q(`a`,{class:`link cut`,dir:`auto`,title:Y(`queues.show`,{queue:l}),href:U({view:`open`,queue:r}),children:l})]}),q(`td`,{class:`n`,children:i+(G?.waiting??0)}),G?.waiting&&G.since?q(`td`,{class:`n`,children:$(Z(G.since))}):q(`td`,{class:`n time`,children:a?F(c.seconds):`–`}),G&&q(`td`,{class:`n estimate`,children:G.replies}),G&&q(`td`,{class:`n estimate`,children:i}),q(`td`,{class:`n estimate`,children:i>0&&typeof e.wait_s==`number`?F(e.wait_s):`–`}),!G&&q(`td`,{class:`hour`,children:q(na,{counts:cn(t,r,X.value)})}),q(`td`,{class:`n ${i>0&&o===0?`bad`:``}`,children:o}),q(`td`,{class:`n`,children:s})]})}
var D=110
,ta=20
;function na({counts:e}){let t=Math.max(0,...e.map(e=>e??0))
,n=D/(e.length-1)
,r=e.map((r,i)=>r===void 0?``:`${e[i-1]===void 0?`M`:`L`}${(i*n).toFixed(1)} ${(18-r/Math.max(4,t)*16).toFixed(1)}`).join(``)
;return q(`svg`,{class:`spark`,viewBox:`0 0 ${D} ${ta}`,role:`img`,"aria-label":Y(`queues.hourIs`,{most:t}),children:q(`path`,{d:r})})}
function ra({chat:e,socket:t,name:n}){let r=e.summary.value.mode===`open`
,o=i(`all`)
,s=r?o.value:`staff`
,c=g(n)
;return q(sr,{class:s===`staff`?`whispers`:``,draft:e.draft(s),label:s===`staff`?Y(`write.coach`,{name:c}):S(`write.label`),hint:s===`staff`?Y(`write.coach`,{name:c}):S(`write.hint`),onSend:t=>e.model.send(t,{audience:s}),onTyping:n=>{s===`all`&&t.send({op:`typing`,session:e.session,on:n})
},before:r&&q(`fieldset`,{class:`switch`,children:[q(`legend`,{class:`unseen`,children:Y(`write.to`)}),[`all`,`staff`].map(t=>q(`label`,{children:[q(`input`,{type:`radio`,name:`to-${e.session}`,checked:s===t,onChange:()=>o.value=t}),t===`staff`&&q(a,{size:`small`}),q(`span`,{class:`cut`,children:t===`staff`?Y(`write.toColleagues`):Y(`write.toCustomer`,{name:c})})]},t))]}),after:q(W,{type:`submit`,primary:!0,iconLabel:S(`write.send`),icon:an,class:`send`})},s)}
var ia=n(async()=>(await te(async()=>{let{PendingApproval:e}=await import(`./monitored-PendingApproval.js`)
;return{PendingApproval:e}},__vite__mapDeps([0,1,2,3]),import.meta.url)).PendingApproval)
,aa=[`unseen`,`coach`,`open`]
,oa={join:`seat.part`,leave:`seat.part`}
;function sa({chat:e,supervisor:t}){let{model:n}=e
,r=e.summary.value
,i=lr(r.nick,e.session)
,a=f(r.waitingSince)
,o=n.events.value.length===0
,s=r.queue?u(r.queue):r.service&&l(r.service)
,c=r.agent===t.me
;return q(`article`,{class:`seat`,"aria-label":Y(`seat.title`,{name:g(i)}),children:[q(`header`,{class:`tide ${a.heat}`,style:{"--t":a.part},children:[q(`h3`,{class:`cut`,dir:`auto`,children:o?Y(`seat.loads`):i}),q(ot,{channel:r.channel}),q(`span`,{class:`soft cut grow small-text`,children:[s,r.agent&&Y(`people.with`,{agent:g(K(r.agent))})].filter(Boolean).join(` · `)}),r.waitingSince&&q(`span`,{class:`time`,title:Y(`seat.waits`,{time:F(a.seconds)}),children:F(a.seconds)}),!r.isClosed&&!o&&q(la,{chat:e,name:i,supervisor:t}),q(W,{bare:!0,small:!0,iconLabel:Y(`seat.leave`),icon:M,onClick:()=>t.leave(e)})]}),q(ir,{model:n,canWrite:r.mode===`open`&&!r.isClosed,children:[q(ur,{model:n}),q(cr,{model:n,explain:z,describeWrite:e=>ar(e)??Y(oa[e.frame.op]??`seat.more`),onEdit:(t,{frame:n})=>{let r=e.draft(n.audience===`staff`?`staff`:`all`)
;r.value=r.value?`${t}
${r.value}`:t
}})]}),q(ia,{events:n.events.value}),r.isClosed?q(`p`,{class:`under`,children:Y(`seat.over`)}):q(`footer`,{children:[c?q(`p`,{class:`under`,children:[Y(`seat.yours`),` `,q(`a`,{...G(`watch`,`inbox`),children:Y(`seat.desk`)})]}):q(ca,{chat:e,supervisor:t}),(r.mode===`coach`||r.mode===`open`)&&q(ra,{chat:e,socket:t.socket,name:i})]})]})}
function ca({chat:e,supervisor:t}){let{mode:n}=e.summary.value
;return q(`fieldset`,{class:`switch`,children:[q(`legend`,{class:`unseen`,children:Y(`seat.part`)}),aa.map(r=>q(`label`,{children:[q(`input`,{type:`radio`,name:`part-${e.session}`,checked:n===r,onChange:()=>t.join(e,r)}),Y(`seat.${r}`)]},r))]})}
function la({chat:{session:e,summary:t,model:n},name:r,supervisor:i}){let{takeOver:a}=i
,o=a.pending.value.has(e)
;return q(s,{label:Y(`seat.more`),icon:A,children:[q(W,{bare:!0,onClick:()=>i.dialog.value={kind:`hand`,session:e,name:r},children:Y(`act.hand`)}),t.value.agent!==i.me&&(o||a.isPossible)&&q(W,{bare:!0,disabled:o,onClick:()=>void a.pull(e,t.value.agent||null),children:Y(o?`act.taking`:`act.take`)}),q(W,{bare:!0,onClick:()=>i.dialog.value={kind:`routing`,session:e,name:r},children:Y(`act.routingLong`)}),q(W,{bare:!0,onClick:()=>i.dialog.value={kind:`close`,session:e,name:r,after:n.events.peek().at(-1)?.seq},children:Y(`act.close`)})]})}
function ua({supervisor:e}){let t=e.chats.value
,n=t.filter(({summary:e})=>e.value.isOver).length
,r=e.followed.value.filter(e=>!(e=>t.some(({followedAgent:t,summary:{value:n}})=>t===e||n.agent===e&&!n.isOver))(e))
;return q(`section`,{class:`seats`,"aria-label":Y(`seats.title`),children:[(e.followed.value.length>0||n>0)&&q(`header`,{children:[e.followed.value.map(t=>q(`span`,{class:`chip`,children:[Y(`seats.of`,{name:g(K(t))}),q(`button`,{type:`button`,class:`link`,"aria-label":Y(`agents.unfollow`,{name:K(t)}),onClick:()=>e.unfollow(t),children:Y(`seats.stop`)})]},t)),q(`span`,{class:`grow`}),n>0&&q(W,{bare:!0,small:!0,onClick:()=>e.dismissEnded(),children:Y(`seats.clear`,{count:n})})]}),q(`div`,{class:`grid`,children:[t.map(t=>q(sa,{chat:t,supervisor:e},t.session)),r.map(e=>q(`p`,{class:`seat none`,children:Y(`seats.quiet`,{name:g(K(e))})},e))]})]})}
var j={nick:``,customer:0,service:``,channel:``,queue:``,agent:``,mode:`none`,ownParty:0,waitingSince:``,isClosed:!1,isOver:!1}
,da={all:`open`,staff:`coach`,supervisors:`unseen`}
,Q=class{constructor(e,{socket:t,store:n,me:r,followedAgent:i=``}){this.latestSummary=j,this.session=e,this.store=n,this.followedAgent=i,this.model=t.open(e,{serverResumes:i!==``,onEvent:t=>{this.latestSummary=function(e,t,n){switch(t.type){case`created`:return{...e,service:t.service,channel:t.channel??``};case`joined`:{let{party:r,role:i,nick:a=``,agent:o,audience:s=`all`}=t.party
;return i===`customer`?{...e,nick:a,customer:r}:o===n?{...e,ownParty:r,mode:da[String(s)]??`open`}:e}case`left`:return t.party===e.ownParty?{...e,ownParty:0,mode:`none`}:e;case`attachment_pending`:case`message`:return t.by===e.customer&&t.by?{...e,waitingSince:e.waitingSince||t.at}:t.audience===`all`&&(t.by!==void 0||t.external)?{...e,waitingSince:``}:e;case`notice`:return t.kind===`nick`&&t.by===e.customer?{...e,nick:t.nick??e.nick}:e;case`queued`:return{...e,queue:t.queue,agent:``,waitingSince:e.waitingSince||t.since||t.at};case`assigned`:return{...e,agent:t.agent};case`concluded`:return t.agent===e.agent?{...e,agent:``}:e;case`closed`:return{...e,isClosed:!0,waitingSince:``};case`stopped`:return{...e,isClosed:!0,isOver:!0,mode:`none`,waitingSince:``};default:return t.type,e}}(this.latestSummary,t,r),I(t)&&setTimeout(()=>ee(e),de)
}}),this.summary=E(()=>this.model.events.value.length?this.latestSummary:j)
}
draft(e){return or(this.store,`session.${this.session}.draft.${e}`)}
join(e){let{thread:t}=this.model
;this.summary.value.ownParty&&t.post({op:`leave`,then:`keep`}),t.post({op:`join`,as:`supervisor`,audience:{unseen:`supervisors`,coach:`staff`,open:`all`}[e]})
}
}
,eo=class{constructor(e){this.agentState=w(null),this.pending=w(new Set),this.supervisor=e
}
get isPossible(){let{capacity:e=0,load:t=0}=this.agentState.value??{}
;return t+this.pending.value.size<e}
async pull(e,t){this.setPending(e,!0),await this.supervisor.report(Y(`take.done`),async()=>{let n={id:y(),...t?{from:t}:{}}
;await O(`POST /v1/sessions/{session}/pull`,{path:{session:e},body:n}),this.supervisor.monitor(e)
}),this.setPending(e,!1)
}
receive({agent:e}){e&&(this.agentState.value=e)
}
setPending(e,t){let n=new Set(this.pending.value)
;t?n.add(e):n.delete(e),this.pending.value=n
}
}
,to=200
,C=new r(`sessionStorage`,`holdfast.watch.`)
,no=class{constructor(e){this.board=w(null),this.chats=w([]),this.followed=w(C.get(`followed`)??[]),this.feedback=w(null),this.dialog=w(null),this.trends=new er(C),this.isUnsupported=w(!1),this.stopTrends=()=>{},this.stopErasures=()=>{},this.boardRequestId=``,this.followRequests=new Map,this.me=e.agent,this.socket=new it(e,{store:C,onFrame:e=>this.receive(e),onConnect:()=>this.onConnect()}),this.takeOver=new eo(this)
}
start(){let e=E(()=>Math.floor(X.value/6e4))
;this.stopTrends=N(()=>{this.board.value&&this.trends.add(this.board.value.queues,e.value*6e4)
}),this.stopErasures=L(e=>this.drop(e));
for(let e
 of C.get(`seats`)??[])this.monitor(e);
let{monitor:t}=x.peek()
;t&&(this.monitor(t),b({monitor:``})),this.socket.start()
}
stop(){this.stopTrends(),this.stopErasures(),this.socket.stop()
}
monitor(e){if(this.chats.value.some(t=>t.session===e))return;let t=new Q(e,{socket:this.socket,store:C,me:this.me})
;this.setChats([...this.chats.value,t]);
let n=N(()=>{t.model.events.value.length&&setTimeout(()=>this.enter(t,n),to)
})
}
enter(e,t,n=`none`){t();
let{mode:r,agent:i,isClosed:a}=e.summary.value
;r===`none`&&i!==this.me&&!a&&this.chats.value.includes(e)&&e.model.outbox.value.length===0&&e.join(n===`none`?`unseen`:n)
}
join(e,t){e.followedAgent=``,this.socket.adopt(e.session),this.setChats(this.chats.value),e.join(t)
}
leave(e){let{ownParty:t,agent:n}=e.summary.value
;if(this.drop(e.session),!t||n===this.me)return;let r={id:y(),then:`keep`}
;O(`POST /v1/sessions/{session}/leave`,{path:{session:e.session},body:r}).catch(()=>null)
}
follow(e){this.followed.value.includes(e)||(this.setFollowed([...this.followed.value,e]),this.requestFollow(e))
}
requestFollow(e){let t=y()
;this.followRequests.set(t,e),this.socket.send({op:`follow`,id:t,what:`agent:${e}`})
}
unfollow(e){this.setFollowed(this.followed.value.filter(t=>t!==e)),this.socket.send({op:`unfollow`,id:y(),what:`agent:${e}`});
for(let t
 of this.chats.value)t.followedAgent===e&&this.drop(t.session)
}
dismissEnded(){for(let e
 of this.chats.value)e.summary.value.isOver&&this.drop(e.session)
}
async transfer(e,t,n,r=``){await this.report(Y(`done.handed`,{name:g(n)}),async()=>{let n={session:e}
;r&&await O(`POST /v1/sessions/{session}/notes`,{path:n,body:{id:y(),text:r}}),await O(`POST /v1/sessions/{session}/transfer`,{path:n,body:{id:y(),...t}})
})
}
async close({session:e,after:t}){let n={path:{session:e},body:{id:y(),after:t??null}}
;await this.report(Y(`done.closed`),()=>O(`POST /v1/sessions/{session}/close`,n))
}
async setAgentState(e,t,n){let r={path:{agent:e},body:{id:y(),state:n}}
;await this.report(Y(`done.${n}`,{name:t}),()=>O(`POST /v1/agents/{agent}/state`,r))
}
async report(e,t){try{await t(),this.feedback.value={text:e,isError:!1}
}catch(e){if(!(e instanceof dr))throw e;this.feedback.value={text:z(e.details),isError:!0}
}}
onConnect(){R(),this.boardRequestId=y(),this.socket.send({op:`follow`,id:this.boardRequestId,what:`board`}),this.followRequests.clear();
for(let e
 of this.followed.value)this.requestFollow(e)
}
receive(e){let{board:t,followed:n,refused:r}=e
;t&&(this.board.value=t,this.refreshChoices(t)),n?.over?this.onFollowEnded(n.session,n.agent):n&&!this.chats.value.some(({session:e})=>e===n.session)&&this.setChats([...this.chats.value,new Q(n.session,{socket:this.socket,store:C,me:this.me,followedAgent:n.agent})]),t?this.isUnsupported.value=!1:r&&r.id===this.boardRequestId?this.isUnsupported.value=!0:r&&this.onRejected(r),this.takeOver.receive(e)
}
onRejected(e){let t=this.followRequests.get(e.id??``)
;t&&this.setFollowed(this.followed.value.filter(e=>e!==t)),this.feedback.value={text:z(e),isError:!0}
}
refreshChoices({queues:e}){let t=new Set(c.value?.queues.map(({queue:e})=>e))
;c.value&&e.some(({queue:e})=>!t.has(e))&&R()
}
onFollowEnded(e,t){let n=this.chats.value.find(t=>t.session===e)
;if(!n||n.summary.value.isClosed)return;if(n.followedAgent===t)return this.drop(e);let{mode:r}=n.summary.value
;this.socket.rewatch(e),setTimeout(()=>{n.summary.value.mode===`none`&&this.enter(n,()=>{},r)
},to)
}
drop(e){this.socket.close(e),this.setChats(this.chats.value.filter(t=>t.session!==e))
}
setChats(e){this.chats.value=e,C.set(`seats`,e.filter(({followedAgent:e})=>!e).map(({session:e})=>e))
}
setFollowed(e){this.followed.value=e,C.set(`followed`,e)
}
}
;function ro({user:e}){let t=B(()=>new no(e),[])
;P(()=>(t.start(),()=>t.stop()),[]);
let n=t.board.value
,r=tr(n)
,i=t.chats.value.length>0||t.followed.value.length>0
;return q(H,{page:`watch`,socket:t.socket,status:q(co,{supervisor:t}),children:[q(`main`,{class:`page ${i?`watching`:``}`,children:[q(`header`,{children:[q(`h1`,{children:Y(`title`)}),q(ao,{}),q(oo,{}),q(`span`,{class:`grow`}),q(`a`,{class:`button bare low`,href:U({view:`open`,unit:x.value.unit??``}),children:[q(ce,{}),Y(`conversations`)]}),q(`a`,{class:`button bare low`,href:function(){let e=x.value.unit
;return`${ae(`watch/wall`)}?${new URLSearchParams({...e?{unit:e}:{},limit:String(d.value)})}`}(),target:`_blank`,rel:`noopener opener`,children:[q(p,{}),Y(`wall.open`)]})]}),q(so,{supervisor:t}),st.value?n?q(io,{supervisor:t,board:n,backlog:r}):q(lo,{isUnsupported:t.isUnsupported.value}):q(uo,{})]}),q(se,{supervisor:t})]})}
function io({supervisor:e,board:t,backlog:n}){let r=e.trends.trend.value
,i=nr(t,x.value.unit??``)
,a=J(`queue`,!!n,t.today?.from.slice(0,10))
,o=J(`agent`,!!n,t.today?.from.slice(0,10))
,s=q(ni,{agents:i.agents,workOf:o,supervisor:e})
,c=e.chats.value.length>0||e.followed.value.length>0
;return q(V,{children:[t.partial&&q(`p`,{class:`notice`,role:`status`,children:Y(`board.partial`)}),q(si,{board:t}),q(un,{board:i,backlog:n,trend:r}),q(`div`,{class:`split`,children:[q(`div`,{class:`stack`,children:[q(di,{queues:i.queues,workOf:n&&a,trend:r}),n&&q(oi,{board:t,backlog:n}),c&&s]}),c?q(ua,{supervisor:e}):s]})]})}
function ao(){let e=c.value?.units??[]
;if(e.length<2)return null;let t=Y(`filter.unit`)
;return q(`select`,{class:`pick`,"aria-label":t,title:t,value:x.value.unit??``,onChange:({currentTarget:e})=>b({unit:e.value}),children:[q(`option`,{value:``,children:Y(`filter.units`)}),e.map(({unit:e,title:t})=>q(`option`,{value:e,children:t||e},e))]})}
function oo(){let e=Y(`filter.limit`)
,t=[...new Set([...tt,d.value])].sort((e,t)=>e-t)
;return q(`select`,{class:`pick`,"aria-label":e,title:e,value:d.value,onChange:({currentTarget:e})=>{lt(Number(e.value)),b({limit:``})
},children:t.map(e=>q(`option`,{value:e,children:Y(`filter.limitIs`,{time:F(e)})},e))})}
function so({supervisor:e}){let t=e.feedback.value
,n=i(0)
;return T(()=>{e.feedback.value&&(n.value=X.peek())
}),T(()=>{X.value-n.value>8e3&&e.feedback.peek()?.isError===!1&&(e.feedback.value=null)
}),q(`div`,{role:t?.isError?`alert`:`status`,class:`news ${t?.isError?`bad`:``}`,children:t&&q(V,{children:[q(`span`,{class:`grow`,children:t.text}),q(W,{bare:!0,small:!0,iconLabel:Y(`news.away`),icon:M,onClick:()=>e.feedback.value=null})]})})}
function co({supervisor:e}){let t=e.takeOver.agentState.value?.busy??0
;return q(`span`,{children:t?Y(`status.own`,{count:t}):Y(`status.watch`)})}
var lo=({isUnsupported:e})=>q(`p`,{class:`empty`,role:`status`,children:Y(e?`board.old`:`board.waits`)})
,uo=()=>q(`div`,{class:`empty`,children:[q(`h2`,{children:Y(`need.supervisor`)}),q(`p`,{children:Y(`need.how`)}),q(`a`,{...G(`watch`,`inbox`),children:Y(`seat.desk`)})]})
,es=document.getElementById(`page`)
;await e(navigator.languages,en),es&&t(q(function(){let e=_.value
;return e?q(ro,{user:e},e.agent):q(ut,{})},{}),es);
