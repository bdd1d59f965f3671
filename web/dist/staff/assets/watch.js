const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./monitored-PendingApproval.js`,`./runs.js`,`./shared.js`,`./shared.css`]))=>i.map(i=>d[i])
;import{$n as l,$r as m,A as et,B as at,Br as i,C as a,D as o,E,En as c,Er as e,Et as u,F,Fn as f,G,Gr as t,Hn as P,In as g,J,Jn as v,Jr as ee,Kt as te,Ln as y,Mn as ne,Nn as b,On as W,Q as re,Qr as C,R as ie,S,Sr as w,T as ae,Tt as T,Un as s,Ur as D,Vr as oe,W as se,X as ce,Yt as le,Z,Zr as ue,_ as de,_r as n,at as k,ci as A,ct as j,dt,ei as M,er,et as N,f as rt,fn as it,h,li as r,lt,m as st,mt as d,nr as I,ot as L,p,pr as ct,qr as z,qt as sr,ri as B,rn as V,si as H,st as U,ut,v as tt,vr as en,x,xt as R,y as tn,yn as nn,z as rn,zn as K,zt as q}from"./shared.js";import{t as an}from"./Routing.js";import{a as on,c as _,d as sn,f as cn,i as ln,l as un,n as dn,o as nt,p as Y,r as tr,s as nr,t as rr,u as ir}from"./board.js";import{a as ar,o as or,ot}from"./channels.js";import{O as cr,b as lr,y as ur}from"./talk.js";function dr({supervisor:e}){let t=e.dialog.value
;return t?t.what===`routing`?c(an,{...t,onClose:()=>e.dialog.value=null}):t.what===`hand`?c(ei,{asks:t,supervisor:e},t.session):c(ti,{asks:t,supervisor:e}):null}
function ei({asks:{session:e,name:t},supervisor:n}){let r=z(``)
,i=z(``)
,a=x(()=>[r.value.trim()])
,E=function(){let e=b.value?.queues??[]
,t=b.value?.agents??[]
;return[...e.map(({queue:e})=>({value:`queue ${e}`,label:K(e),group:Y(`hand.queue`)})),...t.map(e=>({value:`agent ${e.agent}`,label:tt(e),hint:e.queues.map(K).join(`, `),group:Y(`hand.colleague`)}))]}()
,l=()=>n.dialog.value=null
,F=t=>{let r=new FormData(t)
,a=String(r.get(`target`)??``).trim()
,c=o(E,a)
;if(!c){i.value=Y(`hand.unknown`,{name:D(a)});
return}let[u=``,F=``]=c.value.split(/ (.*)/s)
;l(),n.transfer(e,u===`agent`?{agent:F}:{queue:F},c.label,String(r.get(`word`)??``).trim())
}
,f=Y(`hand.title`,{name:D(t)})
;return c(R,{label:f,class:`ask`,onClose:l,children:c(`form`,{onSubmit:e=>{e.preventDefault(),F(e.currentTarget)
},children:[c(`h2`,{children:f}),c(ae,{name:`target`,label:Y(`hand.to`),empty:a,choices:E,text:r.value,onText:e=>{r.value=e,i.value=``
},trouble:i.value}),c(u,{label:Y(`hand.note`),name:`word`,lines:2}),c(`div`,{class:`row`,children:[c(T,{type:`submit`,primary:!0,children:Y(`hand.go`)}),c(T,{onClick:l,children:Y(`dialog.cancel`)})]})]})})}
function ti({asks:e,supervisor:t}){let n=()=>t.dialog.value=null
,r=Y(`close.title`,{name:D(e.name)})
;return c(R,{label:r,class:`ask`,onClose:n,children:c(`form`,{onSubmit:r=>{r.preventDefault(),n(),t.close(e)
},children:[c(`h2`,{children:r}),c(`p`,{children:Y(`close.what`)}),c(`div`,{class:`row`,children:[c(T,{type:`submit`,primary:!0,children:Y(`act.close`)}),c(T,{onClick:n,children:Y(`dialog.cancel`)})]})]})})}
function ni({agents:e,supervisor:t,workOf:n}){let r=e.filter(({state:e})=>e===`ready`||e===`not_ready`).length
,i=z(``)
,[o,l]=[g.value?i.value.trim():``,a.value.unit??``]
,u=x(()=>o?[o]:[],l,!0)
,F=[...un(o?function(e,t,n){let r=new Map(e.map(e=>[e.agent,e]))
,i=(b.value?.agents??[]).filter(({units:e})=>!n||e.includes(n)).map(e=>({one:e,value:e.agent,label:e.nick,hint:[s(e.skills),...e.queues.map(K)].join(` `)}))
;return E(i,t).map(({one:e})=>r.get(e.agent)??{...e,busy:e.load,reason:null,since:null})}(e,o,l):e)].filter(([,e])=>e.length>0)
;return c(`section`,{class:g.value?`card agents many`:`card agents`,"aria-labelledby":`agents`,children:[c(`h2`,{id:`agents`,children:[Y(`agents.title`),` `,c(`span`,{children:Y(`agents.signedIn`,{count:r})})]}),g.value&&c(`div`,{class:`group`,children:c(`input`,{type:`search`,class:`field`,"aria-label":Y(`agents.find`),placeholder:Y(`agents.find`),value:i.value,onInput:({currentTarget:e})=>i.value=e.value})}),F.length===0&&c(`p`,{class:`none`,children:o?u:Y(`agents.none`)}),F.map(([e,r])=>c(`div`,{class:`group`,children:[c(`h3`,{children:[Y(`agents.${e}`),` `,c(`span`,{children:r.length})]}),c(`ul`,{class:e===`look`?`one`:``,children:r.map(r=>c(ai,{row:r,group:e,supervisor:t,workOf:n},r.agent))})]},e)),!g.value&&c(ri,{unit:l}),f()&&c(ii,{})]})}
function ri({unit:e}){H(()=>{let e=setInterval(()=>void y(),6e4)
;return()=>clearInterval(e)},[]);
let t=(b.value?.agents??[]).filter(t=>de(t)&&(!e||t.units.includes(e)))
;return t.length===0?null:c(`div`,{class:`group`,children:[c(`h3`,{children:[Y(`agents.onLeave`),` `,c(`span`,{children:t.length})]}),c(`ul`,{class:`one`,children:t.map(e=>c(`li`,{children:[c(`a`,{class:`link`,href:Z({view:`mine`,agent:e.agent}),children:e.nick}),c(`span`,{class:`end soft`,children:de(e)})]},e.agent))})]})}
function ii(){let e=M(()=>new ut(()=>v(`GET /v1/inbox/counts`,{})),[])
;H(()=>()=>e.cancel(),[]);
let t=e.data.value?.agents
;return c(`details`,{class:`group`,onToggle:({currentTarget:t})=>t.open&&void e.load(),children:[c(`summary`,{children:Y(`agents.assigned`)}),!t?.length&&c(`p`,{class:`soft`,children:e.problem.value?dt(e.problem.value):Y(t?`agents.noneAssigned`:`board.waits`)}),c(`ul`,{class:`one`,children:t?.map(({agent:e,open:t,snoozed:n})=>c(`li`,{children:[c(`a`,{class:`link`,href:Z({view:`mine`,agent:e}),children:tn(e)}),c(`span`,{class:`end soft`,children:Y(`agents.counts`,{open:t,snoozed:n})})]},e))})]})}
function ai({row:e,group:t,supervisor:n,workOf:r}){let{agent:i,nick:a,busy:o,capacity:E,reason:l,since:u}=e
,f=n.followed.value.includes(i)
,G=D(a)
,m=sn(e)
,P=e.state===`ready`?`not_ready`:`ready`
,g=s(e.skills)
,{waiting:J,replies:v}=r(i)
;return c(`li`,{children:[c(`button`,{type:`button`,class:`link`,"aria-pressed":f,title:Y(f?`agents.unfollow`:`agents.follow`,{name:G}),onClick:()=>f?n.unfollow(i):n.follow(i),children:[c(`span`,{class:`cut`,dir:`auto`,children:a}),c(te,{size:`small`})]}),t===`look`&&c(`span`,{class:`soft cut grow`,children:Y(`agents.lost`,{count:o})}),t===`away`&&c(`span`,{class:`soft cut grow`,children:l===`no_answer`?Y(`agents.noAnswer`):l}),t===`away`&&m===0?c(`span`,{class:`end soft`,children:u?j(L(u)):``}):c(`a`,{class:`load end`,title:Y(`agents.listOf`,{name:G}),href:Z({view:`mine`,agent:i}),children:[c(`span`,{class:`full`,style:{"--t":E?Math.min(1,m/E):1}}),Y(`agents.load`,{busy:m,capacity:E})]}),t!==`look`&&c(F,{label:Y(`agents.actions`,{name:G}),icon:V,children:[g&&c(`p`,{class:`soft`,children:Y(`agents.skills`,{skills:g})}),c(T,{bare:!0,onClick:()=>void n.setAgentState(i,G,P),children:Y(`agents.${P}`)})]}),J+v>0&&c(`span`,{class:`soft small-text work`,children:Y(`agents.work`,{waiting:J,replies:v})})]})}
function oi({board:e,backlog:t}){let n=new Map(on(t))
,r=[...new Set([...n.keys(),...(e.today?.inbox??[]).map(({channel:e})=>e)])]
;return r.length===0?null:c(`section`,{class:`card`,"aria-labelledby":`backlog`,children:[c(`h2`,{id:`backlog`,children:[Y(`backlog.title`),` `,c(`span`,{children:Y(t.partial?`backlog.partial`:`queues.order`)})]}),c(`table`,{class:`backlog`,children:[c(`thead`,{children:c(`tr`,{children:[c(`th`,{scope:`col`,children:Y(`inbox.channel`)}),[`backlog.waiting`,`backlog.followUps`,`backlog.oldest`,`backlog.inTime`].map(e=>c(`th`,{scope:`col`,class:`n`,children:Y(e)},e))]})}),c(`tbody`,{children:r.map(t=>{let{waiting:r=0,follow_up:i=0,oldest_since:a=null}=n.get(t)??{}
;return c(`tr`,{children:[c(`th`,{scope:`row`,children:[c(`span`,{class:`tide`,style:{"--t":0}}),ne(t)]}),c(`td`,{class:`n`,children:r}),c(`td`,{class:`n`,children:i}),c(`td`,{class:`n`,children:a?U(L(a)):`–`}),c(`td`,{class:`n`,children:nt(e,t)})]},t)})})]})]})}
function si({board:e}){let t=[...e.waiting,...e.open.filter(ir)].filter(({overdue:e})=>e).length
;return c(`div`,{role:`alert`,class:t?`news bad`:`news`,children:[t>0&&c(`span`,{class:`grow`,children:Y(`overdue.count`,{count:t})}),t>0&&c(`a`,{class:`button low`,href:Z({view:`open`,state:`overdue`}),children:Y(`overdue.show`)})]})}
function ci(e,t,n=``){let r=z(!1)
,i=B(e)
,a=B(n)
,o=a.current===n
;a.current=n;
let E=r.value&&o?(function(e,t,n){let r=new Map(t.map(e=>[n(e),e]))
;return[...e.map(e=>{let t=r.get(n(e))
;return r.delete(n(e)),{row:t??e,gone:t===void 0}}),...[...r.values()].map(e=>({row:e,gone:!1}))]})(i.current,e,t):e.map(e=>({row:e,gone:!1}))
;i.current=E.map(({row:e})=>e);
let c=e=>()=>r.value=e
;return{list:E,hands:{onPointerEnter:c(!0),onPointerLeave:c(!1),onFocusIn:({target:e})=>{e.matches(`:focus-visible`)&&(r.value=!0)
},onFocusOut:({currentTarget:e,relatedTarget:t})=>{!e.contains(t)&&!e.matches(`:hover`)&&(r.value=!1)
}}}}
var li=[[`queues.line`,`n`],[`queues.longest`,`n`],[`queues.estimate`,`n estimate`],[`queues.hour`,`hour`]]
,ui=[[`backlog.title`,`n`],[`backlog.oldest`,`n`],[`backlog.replies`,`n estimate`],[`queues.line`,`n estimate`],[`queues.estimate`,`n estimate`]]
;function di({queues:e,trend:t,workOf:n}){let r=e=>e.waiting>0?2**53-1:n?.(e.queue).waiting??0
,{list:i,hands:a}=ci(cn(e).sort((e,t)=>r(t)-r(e)),({queue:e})=>e)
;return c(`section`,{class:`card`,"aria-labelledby":`queues`,children:[c(`h2`,{id:`queues`,children:[Y(`queues.title`),` `,c(`span`,{children:Y(`queues.order`)})]}),e.length===0?c(`p`,{class:`none`,children:Y(`queues.none`)}):c(`table`,{class:`queues`,...a,children:[c(`thead`,{children:c(`tr`,{children:[c(`th`,{scope:`col`,children:c(`span`,{class:`unseen`,children:Y(`queues.name`)})}),(n?ui:li).map(([e,t])=>c(`th`,{scope:`col`,class:t,children:Y(e)},e)),c(`th`,{scope:`col`,class:`n`,children:Y(`queues.room`)}),c(`th`,{scope:`col`,class:`n`,children:Y(`queues.staffed`)})]})}),c(`tbody`,{children:i.map(({row:e})=>c(ea,{row:e,trend:t,workOf:n},e.queue))})]})]})}
function ea({row:e,trend:t,workOf:n}){let{queue:r,waiting:i,longest_since:a,ready:o,staffed:E}=e
,l=h(a)
,u=K(r)
,F=n?.(r)
;return c(`tr`,{class:l.heat,children:[c(`th`,{scope:`row`,children:[c(`span`,{class:`tide ${l.heat}`,style:{"--t":l.part}}),c(`a`,{class:`link cut`,dir:`auto`,title:Y(`queues.show`,{queue:u}),href:Z({view:`open`,queue:r}),children:u})]}),c(`td`,{class:`n`,children:i+(F?.waiting??0)}),F?.waiting&&F.since?c(`td`,{class:`n`,children:U(L(F.since))}):c(`td`,{class:`n time`,children:a?j(l.seconds):`–`}),F&&c(`td`,{class:`n estimate`,children:F.replies}),F&&c(`td`,{class:`n estimate`,children:i}),c(`td`,{class:`n estimate`,children:i>0&&typeof e.wait_s==`number`?j(e.wait_s):`–`}),!F&&c(`td`,{class:`hour`,children:c(na,{counts:ln(t,r,k.value)})}),c(`td`,{class:`n ${i>0&&o===0?`bad`:``}`,children:o}),c(`td`,{class:`n`,children:E})]})}
var X=110
,ta=20
;function na({counts:e}){let t=Math.max(0,...e.map(e=>e??0))
,n=X/(e.length-1)
,r=e.map((r,i)=>r===void 0?``:`${e[i-1]===void 0?`M`:`L`}${(i*n).toFixed(1)} ${(18-r/Math.max(4,t)*16).toFixed(1)}`).join(``)
;return c(`svg`,{class:`spark`,viewBox:`0 0 ${X} ${ta}`,role:`img`,"aria-label":Y(`queues.hourIs`,{most:t}),children:c(`path`,{d:r})})}
function ra({chat:e,socket:t,name:n}){let r=e.summary.value.mode===`open`
,a=z(`all`)
,o=r?a.value:`staff`
,E=D(n)
;return c(cr,{class:o===`staff`?`whispers`:``,draft:e.draft(o),label:o===`staff`?Y(`write.coach`,{name:E}):i(`write.label`),hint:o===`staff`?Y(`write.coach`,{name:E}):i(`write.hint`),onSend:t=>e.model.send(t,{audience:o}),onTyping:n=>{o===`all`&&t.send({op:`typing`,session:e.session,on:n})
},before:r&&c(`fieldset`,{class:`switch`,children:[c(`legend`,{class:`unseen`,children:Y(`write.to`)}),[`all`,`staff`].map(t=>c(`label`,{children:[c(`input`,{type:`radio`,name:`to-${e.session}`,checked:o===t,onChange:()=>a.value=t}),t===`staff`&&c(sr,{size:`small`}),c(`span`,{class:`cut`,children:t===`staff`?Y(`write.toColleagues`):Y(`write.toCustomer`,{name:E})})]},t))]}),after:c(T,{type:`submit`,primary:!0,iconLabel:i(`write.send`),icon:it,class:`send`})},o)}
var ia=lt(async()=>(await oe(async()=>{let{PendingApproval:e}=await import(`./monitored-PendingApproval.js`)
;return{PendingApproval:e}},__vite__mapDeps([0,1,2,3]),import.meta.url)).PendingApproval)
,aa=[`unseen`,`coach`,`open`]
,oa={join:`seat.part`,leave:`seat.part`}
;function sa({chat:e,supervisor:t}){let{model:n}=e
,r=e.summary.value
,i=et(r.nick,e.session)
,a=h(r.waitingSince)
,o=n.events.value.length===0
,E=r.queue?K(r.queue):r.service&&P(r.service)
,l=r.agent===t.me
;return c(`article`,{class:`seat`,"aria-label":Y(`seat.title`,{name:D(i)}),children:[c(`header`,{class:`tide ${a.heat}`,style:{"--t":a.part},children:[c(`h3`,{class:`cut`,dir:`auto`,children:o?Y(`seat.loads`):i}),c(ot,{channel:r.channel}),c(`span`,{class:`soft cut grow small-text`,children:[E,r.agent&&Y(`people.with`,{agent:D(W(r.agent))})].filter(Boolean).join(` · `)}),r.waitingSince&&c(`span`,{class:`time`,title:Y(`seat.waits`,{time:j(a.seconds)}),children:j(a.seconds)}),!r.isClosed&&!o&&c(la,{chat:e,name:i,supervisor:t}),c(T,{bare:!0,small:!0,iconLabel:Y(`seat.leave`),icon:q,onClick:()=>t.leave(e)})]}),c(ar,{model:n,canWrite:r.mode===`open`&&!r.isClosed,children:[c(ur,{model:n}),c(lr,{model:n,explain:d,describeWrite:e=>or(e)??Y(oa[e.frame.op]??`seat.more`),onEdit:(t,{frame:n})=>{let r=e.draft(n.audience===`staff`?`staff`:`all`)
;r.value=r.value?`${t}
${r.value}`:t
}})]}),c(ia,{events:n.events.value}),r.isClosed?c(`p`,{class:`under`,children:Y(`seat.over`)}):c(`footer`,{children:[l?c(`p`,{class:`under`,children:[Y(`seat.yours`),` `,c(`a`,{...N(`watch`,`inbox`),children:Y(`seat.desk`)})]}):c(ca,{chat:e,supervisor:t}),(r.mode===`coach`||r.mode===`open`)&&c(ra,{chat:e,socket:t.socket,name:i})]})]})}
function ca({chat:e,supervisor:t}){let{mode:n}=e.summary.value
;return c(`fieldset`,{class:`switch`,children:[c(`legend`,{class:`unseen`,children:Y(`seat.part`)}),aa.map(r=>c(`label`,{children:[c(`input`,{type:`radio`,name:`part-${e.session}`,checked:n===r,onChange:()=>t.join(e,r)}),Y(`seat.${r}`)]},r))]})}
function la({chat:{session:e,summary:t,model:n},name:r,supervisor:i}){let{take:a}=i
,o=a.wanted.value.has(e)
;return c(F,{label:Y(`seat.more`),icon:V,children:[c(T,{bare:!0,onClick:()=>i.dialog.value={what:`hand`,session:e,name:r},children:Y(`act.hand`)}),t.value.agent!==i.me&&(o||a.isPossible)&&c(T,{bare:!0,disabled:o,onClick:()=>void a.go(e,t.value.agent||null),children:Y(o?`act.taking`:`act.take`)}),c(T,{bare:!0,onClick:()=>i.dialog.value={what:`routing`,session:e,name:r},children:Y(`act.routingLong`)}),c(T,{bare:!0,onClick:()=>i.dialog.value={what:`close`,session:e,name:r,after:n.events.peek().at(-1)?.seq},children:Y(`act.close`)})]})}
function ua({supervisor:e}){let t=e.chats.value
,n=t.filter(({summary:e})=>e.value.isOver).length
,r=e.followed.value.filter(e=>!(e=>t.some(({followed:t,summary:{value:n}})=>t===e||n.agent===e&&!n.isOver))(e))
;return c(`section`,{class:`seats`,"aria-label":Y(`seats.title`),children:[(e.followed.value.length>0||n>0)&&c(`header`,{children:[e.followed.value.map(t=>c(`span`,{class:`chip`,children:[Y(`seats.of`,{name:D(W(t))}),c(`button`,{type:`button`,class:`link`,"aria-label":Y(`agents.unfollow`,{name:W(t)}),onClick:()=>e.unfollow(t),children:Y(`seats.stop`)})]},t)),c(`span`,{class:`grow`}),n>0&&c(T,{bare:!0,small:!0,onClick:()=>e.dismissEnded(),children:Y(`seats.clear`,{count:n})})]}),c(`div`,{class:`grid`,children:[t.map(t=>c(sa,{chat:t,supervisor:e},t.session)),r.map(e=>c(`p`,{class:`seat none`,children:Y(`seats.quiet`,{name:D(W(e))})},e))]})]})}
var O={nick:``,customer:0,service:``,channel:``,queue:``,agent:``,mode:`none`,ownParty:0,waitingSince:``,isClosed:!1,isOver:!1}
,da={all:`open`,staff:`coach`,supervisors:`unseen`}
,Q=class{constructor(e,{socket:t,store:n,me:r,followed:i=``}){this.next=O,this.session=e,this.store=n,this.followed=i,this.model=t.open(e,{serverResumes:i!==``,onEvent:t=>{this.next=function(e,t,n){switch(t.type){case`created`:return{...e,service:t.service,channel:t.channel??``};case`joined`:{let{party:r,role:i,nick:a=``,agent:o,audience:E=`all`}=t.party
;return i===`customer`?{...e,nick:a,customer:r}:o===n?{...e,ownParty:r,mode:da[String(E)]??`open`}:e}case`left`:return t.party===e.ownParty?{...e,ownParty:0,mode:`none`}:e;case`attachment_pending`:case`message`:return t.by===e.customer&&t.by?{...e,waitingSince:e.waitingSince||t.at}:t.audience===`all`&&(t.by!==void 0||t.external)?{...e,waitingSince:``}:e;case`notice`:return t.kind===`nick`&&t.by===e.customer?{...e,nick:t.nick??e.nick}:e;case`queued`:return{...e,queue:t.queue,agent:``,waitingSince:e.waitingSince||t.since||t.at};case`assigned`:return{...e,agent:t.agent};case`concluded`:return t.agent===e.agent?{...e,agent:``}:e;case`closed`:return{...e,isClosed:!0,waitingSince:``};case`stopped`:return{...e,isClosed:!0,isOver:!0,mode:`none`,waitingSince:``};default:return t.type,e}}(this.next,t,r),se(t)&&setTimeout(()=>at(e),rn)
}}),this.summary=ue(()=>this.model.events.value.length?this.next:O)
}
draft(e){return ct(this.store,`session.${this.session}.draft.${e}`)}
join(e){let{thread:t}=this.model
;this.summary.value.ownParty&&t.post({op:`leave`,then:`keep`}),t.post({op:`join`,as:`supervisor`,audience:{unseen:`supervisors`,coach:`staff`,open:`all`}[e]})
}
}
,eo=class{constructor(e){this.own=m(null),this.wanted=m(new Set),this.supervisor=e
}
get isPossible(){let{capacity:e=0,load:t=0}=this.own.value??{}
;return t+this.wanted.value.size<e}
async go(e,t){this.want(e,!0),await this.supervisor.report(Y(`take.done`),async()=>{let n={id:w(),...t?{from:t}:{}}
;await I(`POST /v1/sessions/{session}/pull`,{path:{session:e},body:n}),this.supervisor.monitor(e)
}),this.want(e,!1)
}
receive({agent:e}){e&&(this.own.value=e)
}
want(e,t){let n=new Set(this.wanted.value)
;t?n.add(e):n.delete(e),this.wanted.value=n
}
}
,to=200
,$=new n(`sessionStorage`,`holdfast.watch.`)
,no=class{constructor(e){this.board=m(null),this.chats=m([]),this.followed=m($.get(`followed`)??[]),this.feedback=m(null),this.dialog=m(null),this.trends=new tr($),this.isUnsupported=m(!1),this.stopTrends=()=>{},this.stopErasures=()=>{},this.boardRequestId=``,this.followRequests=new Map,this.me=e.agent,this.socket=new ie(e,{store:$,onFrame:e=>this.receive(e),onConnect:()=>this.onConnect()}),this.take=new eo(this)
}
start(){let e=ue(()=>Math.floor(k.value/6e4))
;this.stopTrends=C(()=>{this.board.value&&this.trends.add(this.board.value.queues,e.value*6e4)
}),this.stopErasures=G(e=>this.drop(e));
for(let e
 of $.get(`seats`)??[])this.monitor(e);
let{monitor:t}=a.peek()
;t&&(this.monitor(t),S({monitor:``})),this.socket.start()
}
stop(){this.stopTrends(),this.stopErasures(),this.socket.stop()
}
monitor(e){if(this.chats.value.some(t=>t.session===e))return;let t=new Q(e,{socket:this.socket,store:$,me:this.me})
;this.setChats([...this.chats.value,t]);
let n=C(()=>{t.model.events.value.length&&setTimeout(()=>this.enter(t,n),to)
})
}
enter(e,t,n=`none`){t();
let{mode:r,agent:i,isClosed:a}=e.summary.value
;r===`none`&&i!==this.me&&!a&&this.chats.value.includes(e)&&e.model.outbox.value.length===0&&e.join(n===`none`?`unseen`:n)
}
join(e,t){e.followed=``,this.socket.adopt(e.session),this.setChats(this.chats.value),e.join(t)
}
leave(e){let{ownParty:t,agent:n}=e.summary.value
;if(this.drop(e.session),!t||n===this.me)return;let r={id:w(),then:`keep`}
;I(`POST /v1/sessions/{session}/leave`,{path:{session:e.session},body:r}).catch(()=>null)
}
follow(e){this.followed.value.includes(e)||(this.setFollowed([...this.followed.value,e]),this.requestFollow(e))
}
requestFollow(e){let t=w()
;this.followRequests.set(t,e),this.socket.send({op:`follow`,id:t,what:`agent:${e}`})
}
unfollow(e){this.setFollowed(this.followed.value.filter(t=>t!==e)),this.socket.send({op:`unfollow`,id:w(),what:`agent:${e}`});
for(let t
 of this.chats.value)t.followed===e&&this.drop(t.session)
}
dismissEnded(){for(let e
 of this.chats.value)e.summary.value.isOver&&this.drop(e.session)
}
async transfer(e,t,n,r=``){await this.report(Y(`done.handed`,{name:D(n)}),async()=>{let n={session:e}
;r&&await I(`POST /v1/sessions/{session}/notes`,{path:n,body:{id:w(),text:r}}),await I(`POST /v1/sessions/{session}/transfer`,{path:n,body:{id:w(),...t}})
})
}
async close({session:e,after:t}){let n={path:{session:e},body:{id:w(),after:t??null}}
;await this.report(Y(`done.closed`),()=>I(`POST /v1/sessions/{session}/close`,n))
}
async setAgentState(e,t,n){let r={path:{agent:e},body:{id:w(),state:n}}
;await this.report(Y(`done.${n}`,{name:t}),()=>I(`POST /v1/agents/{agent}/state`,r))
}
async report(e,t){try{await t(),this.feedback.value={text:e,isError:!1}
}catch(e){if(!(e instanceof en))throw e;this.feedback.value={text:d(e.details),isError:!0}
}}
onConnect(){y(),this.boardRequestId=w(),this.socket.send({op:`follow`,id:this.boardRequestId,what:`board`}),this.followRequests.clear();
for(let e
 of this.followed.value)this.requestFollow(e)
}
receive(e){let{board:t,followed:n,refused:r}=e
;t&&(this.board.value=t,this.refreshChoices(t)),n?.over?this.onFollowEnded(n.session,n.agent):n&&!this.chats.value.some(({session:e})=>e===n.session)&&this.setChats([...this.chats.value,new Q(n.session,{socket:this.socket,store:$,me:this.me,followed:n.agent})]),t?this.isUnsupported.value=!1:r&&r.id===this.boardRequestId?this.isUnsupported.value=!0:r&&this.onRejected(r),this.take.receive(e)
}
onRejected(e){let t=this.followRequests.get(e.id??``)
;t&&this.setFollowed(this.followed.value.filter(e=>e!==t)),this.feedback.value={text:d(e),isError:!0}
}
refreshChoices({queues:e}){let t=new Set(b.value?.queues.map(({queue:e})=>e))
;b.value&&e.some(({queue:e})=>!t.has(e))&&y()
}
onFollowEnded(e,t){let n=this.chats.value.find(t=>t.session===e)
;if(!n||n.summary.value.isClosed)return;if(n.followed===t)return this.drop(e);let{mode:r}=n.summary.value
;this.socket.rewatch(e),setTimeout(()=>{n.summary.value.mode===`none`&&this.enter(n,()=>{},r)
},to)
}
drop(e){this.socket.close(e),this.setChats(this.chats.value.filter(t=>t.session!==e))
}
setChats(e){this.chats.value=e,$.set(`seats`,e.filter(({followed:e})=>!e).map(({session:e})=>e))
}
setFollowed(e){this.followed.value=e,$.set(`followed`,e)
}
}
;function ro({who:e}){let t=M(()=>new no(e),[])
;H(()=>(t.start(),()=>t.stop()),[]);
let n=t.board.value
,r=nr(n)
,i=t.chats.value.length>0||t.followed.value.length>0
;return c(ce,{page:`watch`,socket:t.socket,status:c(co,{supervisor:t}),children:[c(`main`,{class:`page ${i?`watching`:``}`,children:[c(`header`,{children:[c(`h1`,{children:Y(`title`)}),c(ao,{}),c(oo,{}),c(`span`,{class:`grow`}),c(`a`,{class:`button bare low`,href:Z({view:`open`,unit:a.value.unit??``}),children:[c(nn,{}),Y(`conversations`)]}),c(`a`,{class:`button bare low`,href:function(){let e=a.value.unit
;return`${re(`watch/wall`)}?${new URLSearchParams({...e?{unit:e}:{},limit:String(p.value)})}`}(),target:`_blank`,rel:`noopener opener`,children:[c(le,{}),Y(`wall.open`)]})]}),c(so,{supervisor:t}),l.value?n?c(io,{supervisor:t,board:n,backlog:r}):c(lo,{isOld:t.isUnsupported.value}):c(uo,{})]}),c(dr,{supervisor:t})]})}
function io({supervisor:e,board:t,backlog:n}){let r=e.trends.trend.value
,i=rr(t,a.value.unit??``)
,o=_(`queue`,!!n,t.today?.from.slice(0,10))
,E=_(`agent`,!!n,t.today?.from.slice(0,10))
,l=c(ni,{agents:i.agents,workOf:E,supervisor:e})
,u=e.chats.value.length>0||e.followed.value.length>0
;return c(A,{children:[t.partial&&c(`p`,{class:`notice`,role:`status`,children:Y(`board.partial`)}),c(si,{board:t}),c(dn,{board:i,backlog:n,trend:r}),c(`div`,{class:`split`,children:[c(`div`,{class:`stack`,children:[c(di,{queues:i.queues,workOf:n&&o,trend:r}),n&&c(oi,{board:t,backlog:n}),u&&l]}),u?c(ua,{supervisor:e}):l]})]})}
function ao(){let e=b.value?.units??[]
;if(e.length<2)return null;let t=Y(`filter.unit`)
;return c(`select`,{class:`pick`,"aria-label":t,title:t,value:a.value.unit??``,onChange:({currentTarget:e})=>S({unit:e.value}),children:[c(`option`,{value:``,children:Y(`filter.units`)}),e.map(({unit:e,title:t})=>c(`option`,{value:e,children:t||e},e))]})}
function oo(){let e=Y(`filter.limit`)
,t=[...new Set([...rt,p.value])].sort((e,t)=>e-t)
;return c(`select`,{class:`pick`,"aria-label":e,title:e,value:p.value,onChange:({currentTarget:e})=>{st(Number(e.value)),S({limit:``})
},children:t.map(e=>c(`option`,{value:e,children:Y(`filter.limitIs`,{time:j(e)})},e))})}
function so({supervisor:e}){let t=e.feedback.value
,n=z(0)
;return ee(()=>{e.feedback.value&&(n.value=k.peek())
}),ee(()=>{k.value-n.value>8e3&&e.feedback.peek()?.isError===!1&&(e.feedback.value=null)
}),c(`div`,{role:t?.isError?`alert`:`status`,class:`news ${t?.isError?`bad`:``}`,children:t&&c(A,{children:[c(`span`,{class:`grow`,children:t.text}),c(T,{bare:!0,small:!0,iconLabel:Y(`news.away`),icon:q,onClick:()=>e.feedback.value=null})]})})}
function co({supervisor:e}){let t=e.take.own.value?.busy??0
;return c(`span`,{children:t?Y(`status.own`,{count:t}):Y(`status.watch`)})}
var lo=({isOld:e})=>c(`p`,{class:`empty`,role:`status`,children:Y(e?`board.old`:`board.waits`)})
,uo=()=>c(`div`,{class:`empty`,children:[c(`h2`,{children:Y(`need.supervisor`)}),c(`p`,{children:Y(`need.how`)}),c(`a`,{...N(`watch`,`inbox`),children:Y(`seat.desk`)})]})
,es=document.getElementById(`page`)
;await t(navigator.languages,e),es&&r(c(function(){let e=er.value
;return e?c(ro,{who:e},e.agent):c(J,{})},{}),es);
