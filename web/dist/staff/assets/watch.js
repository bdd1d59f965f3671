import{$n as e,$r as t,A as n,B as r,Br as i,C as a,D as o,E as s,En as c,Er as l,Et as u,F as d,Fn as f,G as p,Gr as m,Hn as h,In as g,J as _,Jn as v,Jr as y,Kt as ee,Ln as b,Mn as te,Nn as x,On as S,Q as ne,Qr as C,R as re,S as w,Sr as T,T as ie,Tt as E,Un as D,Ur as O,W as ae,X as oe,Yt as se,Z as k,Zr as ce,_ as A,_r as le,at as j,ci as M,ct as N,dt as ue,ei as P,er as de,et as F,f as et,fn as tt,h as I,li as nt,m as rt,mt as L,nr as R,ot as z,p as B,pr as it,qr as V,qt as at,ri as H,rn as U,si as W,st as G,ut as ot,v as st,vr as ct,x as K,xt as q,y as lt,yn as ut,z as dt,zn as J,zt as Y}from"./shared.js";import{t as en}from"./Routing.js";import{a as tn,c as X,d as nn,f as rn,i as an,l as on,n as sn,o as cn,p as Z,r as ln,s as un,t as dn,u as er}from"./board.js";import{a as tr,o as nr,ot as rr}from"./channels.js";import{O as ir,b as ar,y as or}from"./talk.js";function sr({supervisor:e}){let t=e.dialog.value
;return t?t.what===`routing`?c(en,{...t,onClose:()=>e.dialog.value=null}):t.what===`hand`?c(lr,{asks:t,supervisor:e},t.session):c(ur,{asks:t,supervisor:e}):null}
function cr(){let e=x.value?.queues??[]
,t=x.value?.agents??[]
;return[...e.map(({queue:e})=>({value:`queue ${e}`,label:J(e),group:Z(`hand.queue`)})),...t.map(e=>({value:`agent ${e.agent}`,label:st(e),hint:e.queues.map(J).join(`, `),group:Z(`hand.colleague`)}))]}
function lr({asks:{session:e,name:t},supervisor:n}){let r=V(``)
,i=V(``)
,a=K(()=>[r.value.trim()])
,s=cr()
,l=()=>n.dialog.value=null
,d=t=>{let r=new FormData(t)
,a=String(r.get(`target`)??``).trim()
,c=o(s,a)
;if(!c){i.value=Z(`hand.unknown`,{name:O(a)});
return}let[u=``,d=``]=c.value.split(/ (.*)/s)
;l(),n.transfer(e,u===`agent`?{agent:d}:{queue:d},c.label,String(r.get(`word`)??``).trim())
}
,f=Z(`hand.title`,{name:O(t)})
;return c(q,{label:f,class:`ask`,onClose:l,children:c(`form`,{onSubmit:e=>{e.preventDefault(),d(e.currentTarget)
},children:[c(`h2`,{children:f}),c(ie,{name:`target`,label:Z(`hand.to`),empty:a,choices:s,text:r.value,onText:e=>{r.value=e,i.value=``
},trouble:i.value}),c(u,{label:Z(`hand.note`),name:`word`,lines:2}),c(`div`,{class:`row`,children:[c(E,{type:`submit`,primary:!0,children:Z(`hand.go`)}),c(E,{onClick:l,children:Z(`dialog.cancel`)})]})]})})}
function ur({asks:e,supervisor:t}){let n=()=>t.dialog.value=null
,r=Z(`close.title`,{name:O(e.name)})
;return c(q,{label:r,class:`ask`,onClose:n,children:c(`form`,{onSubmit:r=>{r.preventDefault(),n(),t.close(e)
},children:[c(`h2`,{children:r}),c(`p`,{children:Z(`close.what`)}),c(`div`,{class:`row`,children:[c(E,{type:`submit`,primary:!0,children:Z(`act.close`)}),c(E,{onClick:n,children:Z(`dialog.cancel`)})]})]})})}
var dr=6e4
;function ei(e,t,n){let r=new Map(e.map(e=>[e.agent,e]))
,i=(x.value?.agents??[]).filter(({units:e})=>!n||e.includes(n)).map(e=>({one:e,value:e.agent,label:e.nick,hint:[D(e.skills),...e.queues.map(J)].join(` `)}))
;return s(i,t).map(({one:e})=>r.get(e.agent)??{...e,busy:e.load,reason:null,since:null})}
function ti({agents:e,supervisor:t,workOf:n}){let r=e.filter(({state:e})=>e===`ready`||e===`not_ready`).length
,i=V(``)
,[o,s]=[g.value?i.value.trim():``,a.value.unit??``]
,l=K(()=>o?[o]:[],s,!0)
,u=[...on(o?ei(e,o,s):e)].filter(([,e])=>e.length>0)
;return c(`section`,{class:g.value?`card agents many`:`card agents`,"aria-labelledby":`agents`,children:[c(`h2`,{id:`agents`,children:[Z(`agents.title`),` `,c(`span`,{children:Z(`agents.signedIn`,{count:r})})]}),g.value&&c(`div`,{class:`group`,children:c(`input`,{type:`search`,class:`field`,"aria-label":Z(`agents.find`),placeholder:Z(`agents.find`),value:i.value,onInput:({currentTarget:e})=>i.value=e.value})}),u.length===0&&c(`p`,{class:`none`,children:o?l:Z(`agents.none`)}),u.map(([e,r])=>c(`div`,{class:`group`,children:[c(`h3`,{children:[Z(`agents.${e}`),` `,c(`span`,{children:r.length})]}),c(`ul`,{class:e===`look`?`one`:``,children:r.map(r=>c(ii,{row:r,group:e,supervisor:t,workOf:n},r.agent))})]},e)),!g.value&&c(ni,{unit:s}),f()&&c(ri,{})]})}
function ni({unit:e}){W(()=>{let e=setInterval(()=>void b(),dr)
;return()=>clearInterval(e)},[]);
let t=(x.value?.agents??[]).filter(t=>A(t)&&(!e||t.units.includes(e)))
;return t.length===0?null:c(`div`,{class:`group`,children:[c(`h3`,{children:[Z(`agents.onLeave`),` `,c(`span`,{children:t.length})]}),c(`ul`,{class:`one`,children:t.map(e=>c(`li`,{children:[c(`a`,{class:`link`,href:k({view:`mine`,agent:e.agent}),children:e.nick}),c(`span`,{class:`end soft`,children:A(e)})]},e.agent))})]})}
function ri(){let e=P(()=>new ot(()=>v(`GET /v1/inbox/counts`,{})),[])
;W(()=>()=>e.cancel(),[]);
let t=e.data.value?.agents
;return c(`details`,{class:`group`,onToggle:({currentTarget:t})=>t.open&&void e.load(),children:[c(`summary`,{children:Z(`agents.assigned`)}),!t?.length&&c(`p`,{class:`soft`,children:e.problem.value?ue(e.problem.value):Z(t?`agents.noneAssigned`:`board.waits`)}),c(`ul`,{class:`one`,children:t?.map(({agent:e,open:t,snoozed:n})=>c(`li`,{children:[c(`a`,{class:`link`,href:k({view:`mine`,agent:e}),children:lt(e)}),c(`span`,{class:`end soft`,children:Z(`agents.counts`,{open:t,snoozed:n})})]},e))})]})}
function ii({row:e,group:t,supervisor:n,workOf:r}){let{agent:i,nick:a,busy:o,capacity:s,reason:l,since:u}=e
,f=n.followed.value.includes(i)
,p=O(a)
,m=nn(e)
,h=e.state===`ready`?`not_ready`:`ready`
,g=D(e.skills)
,{waiting:_,replies:v}=r(i)
;return c(`li`,{children:[c(`button`,{type:`button`,class:`link`,"aria-pressed":f,title:Z(f?`agents.unfollow`:`agents.follow`,{name:p}),onClick:()=>f?n.unfollow(i):n.follow(i),children:[c(`span`,{class:`cut`,dir:`auto`,children:a}),c(ee,{size:`small`})]}),t===`look`&&c(`span`,{class:`soft cut grow`,children:Z(`agents.lost`,{count:o})}),t===`away`&&c(`span`,{class:`soft cut grow`,children:l===`no_answer`?Z(`agents.noAnswer`):l}),t===`away`&&m===0?c(`span`,{class:`end soft`,children:u?N(z(u)):``}):c(`a`,{class:`load end`,title:Z(`agents.listOf`,{name:p}),href:k({view:`mine`,agent:i}),children:[c(`span`,{class:`full`,style:{"--t":s?Math.min(1,m/s):1}}),Z(`agents.load`,{busy:m,capacity:s})]}),t!==`look`&&c(d,{label:Z(`agents.actions`,{name:p}),icon:U,children:[g&&c(`p`,{class:`soft`,children:Z(`agents.skills`,{skills:g})}),c(E,{bare:!0,onClick:()=>void n.setAgentState(i,p,h),children:Z(`agents.${h}`)})]}),_+v>0&&c(`span`,{class:`soft small-text work`,children:Z(`agents.work`,{waiting:_,replies:v})})]})}
function ai({board:e,backlog:t}){let n=new Map(tn(t))
,r=[...new Set([...n.keys(),...(e.today?.inbox??[]).map(({channel:e})=>e)])]
;return r.length===0?null:c(`section`,{class:`card`,"aria-labelledby":`backlog`,children:[c(`h2`,{id:`backlog`,children:[Z(`backlog.title`),` `,c(`span`,{children:Z(t.partial?`backlog.partial`:`queues.order`)})]}),c(`table`,{class:`backlog`,children:[c(`thead`,{children:c(`tr`,{children:[c(`th`,{scope:`col`,children:Z(`inbox.channel`)}),[`backlog.waiting`,`backlog.followUps`,`backlog.oldest`,`backlog.inTime`].map(e=>c(`th`,{scope:`col`,class:`n`,children:Z(e)},e))]})}),c(`tbody`,{children:r.map(t=>{let{waiting:r=0,follow_up:i=0,oldest_since:a=null}=n.get(t)??{}
;return c(`tr`,{children:[c(`th`,{scope:`row`,children:[c(`span`,{class:`tide`,style:{"--t":0}}),te(t)]}),c(`td`,{class:`n`,children:r}),c(`td`,{class:`n`,children:i}),c(`td`,{class:`n`,children:a?G(z(a)):`–`}),c(`td`,{class:`n`,children:cn(e,t)})]},t)})})]})]})}
function oi({board:e}){let t=[...e.waiting,...e.open.filter(er)].filter(({overdue:e})=>e).length
;return c(`div`,{role:`alert`,class:t?`news bad`:`news`,children:[t>0&&c(`span`,{class:`grow`,children:Z(`overdue.count`,{count:t})}),t>0&&c(`a`,{class:`button low`,href:k({view:`open`,state:`overdue`}),children:Z(`overdue.show`)})]})}
function si(e,t,n){let r=new Map(t.map(e=>[n(e),e]))
;return[...e.map(e=>{let t=r.get(n(e))
;return r.delete(n(e)),{row:t??e,gone:t===void 0}}),...[...r.values()].map(e=>({row:e,gone:!1}))]}
function ci(e,t,n=``){let r=V(!1)
,i=H(e)
,a=H(n)
,o=a.current===n
;a.current=n;
let s=r.value&&o?si(i.current,e,t):e.map(e=>({row:e,gone:!1}))
;i.current=s.map(({row:e})=>e);
let c=e=>()=>r.value=e
;return{list:s,hands:{onPointerEnter:c(!0),onPointerLeave:c(!1),onFocusIn:({target:e})=>{e.matches(`:focus-visible`)&&(r.value=!0)
},onFocusOut:({currentTarget:e,relatedTarget:t})=>{let n=e
;!n.contains(t)&&!n.matches(`:hover`)&&(r.value=!1)
}}}}
var li=[[`queues.line`,`n`],[`queues.longest`,`n`],[`queues.estimate`,`n estimate`],[`queues.hour`,`hour`]]
,ui=[[`backlog.title`,`n`],[`backlog.oldest`,`n`],[`backlog.replies`,`n estimate`],[`queues.line`,`n estimate`],[`queues.estimate`,`n estimate`]]
;function di({queues:e,trend:t,workOf:n}){let r=e=>e.waiting>0?2**53-1:n?.(e.queue).waiting??0
,{list:i,hands:a}=ci(rn(e).sort((e,t)=>r(t)-r(e)),({queue:e})=>e)
;return c(`section`,{class:`card`,"aria-labelledby":`queues`,children:[c(`h2`,{id:`queues`,children:[Z(`queues.title`),` `,c(`span`,{children:Z(`queues.order`)})]}),e.length===0?c(`p`,{class:`none`,children:Z(`queues.none`)}):c(`table`,{class:`queues`,...a,children:[c(`thead`,{children:c(`tr`,{children:[c(`th`,{scope:`col`,children:c(`span`,{class:`unseen`,children:Z(`queues.name`)})}),(n?ui:li).map(([e,t])=>c(`th`,{scope:`col`,class:t,children:Z(e)},e)),c(`th`,{scope:`col`,class:`n`,children:Z(`queues.room`)}),c(`th`,{scope:`col`,class:`n`,children:Z(`queues.staffed`)})]})}),c(`tbody`,{children:i.map(({row:e})=>c(ea,{row:e,trend:t,workOf:n},e.queue))})]})]})}
function ea({row:e,trend:t,workOf:n}){let{queue:r,waiting:i,longest_since:a,ready:o,staffed:s}=e
,l=I(a)
,u=J(r)
,d=n?.(r)
;return c(`tr`,{class:l.heat,children:[c(`th`,{scope:`row`,children:[c(`span`,{class:`tide ${l.heat}`,style:{"--t":l.part}}),c(`a`,{class:`link cut`,dir:`auto`,title:Z(`queues.show`,{queue:u}),href:k({view:`open`,queue:r}),children:u})]}),c(`td`,{class:`n`,children:i+(d?.waiting??0)}),d?.waiting&&d.since?c(`td`,{class:`n`,children:G(z(d.since))}):c(`td`,{class:`n time`,children:a?N(l.seconds):`–`}),d&&c(`td`,{class:`n estimate`,children:d.replies}),d&&c(`td`,{class:`n estimate`,children:i}),c(`td`,{class:`n estimate`,children:i>0&&typeof e.wait_s==`number`?N(e.wait_s):`–`}),!d&&c(`td`,{class:`hour`,children:c(ra,{counts:an(t,r,j.value)})}),c(`td`,{class:`n ${i>0&&o===0?`bad`:``}`,children:o}),c(`td`,{class:`n`,children:s})]})}
var ta=110
,na=20
;function ra({counts:e}){let t=Math.max(0,...e.map(e=>e??0))
,n=ta/(e.length-1)
,r=(e,r)=>`${(r*n).toFixed(1)} ${(18-e/Math.max(4,t)*16).toFixed(1)}`
,i=e.map((t,n)=>t===void 0?``:`${e[n-1]===void 0?`M`:`L`}${r(t,n)}`).join(``)
;return c(`svg`,{class:`spark`,viewBox:`0 0 ${ta} ${na}`,role:`img`,"aria-label":Z(`queues.hourIs`,{most:t}),children:c(`path`,{d:i})})}
function ia({chat:e,socket:t,name:n}){let r=e.summary.value.mode===`open`
,a=V(`all`)
,o=r?a.value:`staff`
,s=O(n)
;return c(ir,{class:o===`staff`?`whispers`:``,draft:e.draft(o),label:o===`staff`?Z(`write.coach`,{name:s}):i(`write.label`),hint:o===`staff`?Z(`write.coach`,{name:s}):i(`write.hint`),onSend:t=>e.model.send(t,{audience:o}),onTyping:n=>{o===`all`&&t.send({op:`typing`,session:e.session,on:n})
},before:r&&c(`fieldset`,{class:`switch`,children:[c(`legend`,{class:`unseen`,children:Z(`write.to`)}),[`all`,`staff`].map(t=>c(`label`,{children:[c(`input`,{type:`radio`,name:`to-${e.session}`,checked:o===t,onChange:()=>a.value=t}),t===`staff`&&c(at,{size:`small`}),c(`span`,{class:`cut`,children:t===`staff`?Z(`write.toColleagues`):Z(`write.toCustomer`,{name:s})})]},t))]}),after:c(E,{type:`submit`,primary:!0,iconLabel:i(`write.send`),icon:tt,class:`send`})},o)}
var aa=[`unseen`,`coach`,`open`]
,oa={join:`seat.part`,leave:`seat.part`}
;function sa({chat:e,supervisor:t}){let{model:r}=e
,i=e.summary.value
,a=n(i.nick,e.session)
,o=I(i.waitingSince)
,s=r.events.value.length===0
,l=i.queue?J(i.queue):i.service&&h(i.service)
,u=i.agent===t.me
;return c(`article`,{class:`seat`,"aria-label":Z(`seat.title`,{name:O(a)}),children:[c(`header`,{class:`tide ${o.heat}`,style:{"--t":o.part},children:[c(`h3`,{class:`cut`,dir:`auto`,children:s?Z(`seat.loads`):a}),c(rr,{channel:i.channel}),c(`span`,{class:`soft cut grow small-text`,children:[l,i.agent&&Z(`people.with`,{agent:O(S(i.agent))})].filter(Boolean).join(` · `)}),i.waitingSince&&c(`span`,{class:`time`,title:Z(`seat.waits`,{time:N(o.seconds)}),children:N(o.seconds)}),!i.isClosed&&!s&&c(la,{chat:e,name:a,supervisor:t}),c(E,{bare:!0,small:!0,iconLabel:Z(`seat.leave`),icon:Y,onClick:()=>t.leave(e)})]}),c(tr,{model:r,canWrite:i.mode===`open`&&!i.isClosed,children:[c(or,{model:r}),c(ar,{model:r,explain:L,describeWrite:e=>nr(e)??Z(oa[e.frame.op]??`seat.more`),onEdit:(t,{frame:n})=>{let r=e.draft(n.audience===`staff`?`staff`:`all`)
;r.value=r.value?`${t}
${r.value}`:t
}})]}),i.isClosed?c(`p`,{class:`under`,children:Z(`seat.over`)}):c(`footer`,{children:[u?c(`p`,{class:`under`,children:[Z(`seat.yours`),` `,c(`a`,{...F(`watch`,`inbox`),children:Z(`seat.desk`)})]}):c(ca,{chat:e,supervisor:t}),(i.mode===`coach`||i.mode===`open`)&&c(ia,{chat:e,socket:t.socket,name:a})]})]})}
function ca({chat:e,supervisor:t}){let{mode:n}=e.summary.value
;return c(`fieldset`,{class:`switch`,children:[c(`legend`,{class:`unseen`,children:Z(`seat.part`)}),aa.map(r=>c(`label`,{children:[c(`input`,{type:`radio`,name:`part-${e.session}`,checked:n===r,onChange:()=>t.join(e,r)}),Z(`seat.${r}`)]},r))]})}
function la({chat:{session:e,summary:t,model:n},name:r,supervisor:i}){let{take:a}=i
,o=a.wanted.value.has(e)
;return c(d,{label:Z(`seat.more`),icon:U,children:[c(E,{bare:!0,onClick:()=>i.dialog.value={what:`hand`,session:e,name:r},children:Z(`act.hand`)}),t.value.agent!==i.me&&(o||a.isPossible)&&c(E,{bare:!0,disabled:o,onClick:()=>void a.go(e,t.value.agent||null),children:Z(o?`act.taking`:`act.take`)}),c(E,{bare:!0,onClick:()=>i.dialog.value={what:`routing`,session:e,name:r},children:Z(`act.routingLong`)}),c(E,{bare:!0,onClick:()=>i.dialog.value={what:`close`,session:e,name:r,after:n.events.peek().at(-1)?.seq},children:Z(`act.close`)})]})}
function ua({supervisor:e}){let t=e.chats.value
,n=t.filter(({summary:e})=>e.value.isOver).length
,r=e=>t.some(({followed:t,summary:{value:n}})=>t===e||n.agent===e&&!n.isOver)
,i=e.followed.value.filter(e=>!r(e))
;return c(`section`,{class:`seats`,"aria-label":Z(`seats.title`),children:[(e.followed.value.length>0||n>0)&&c(`header`,{children:[e.followed.value.map(t=>c(`span`,{class:`chip`,children:[Z(`seats.of`,{name:O(S(t))}),c(`button`,{type:`button`,class:`link`,"aria-label":Z(`agents.unfollow`,{name:S(t)}),onClick:()=>e.unfollow(t),children:Z(`seats.stop`)})]},t)),c(`span`,{class:`grow`}),n>0&&c(E,{bare:!0,small:!0,onClick:()=>e.dismissEnded(),children:Z(`seats.clear`,{count:n})})]}),c(`div`,{class:`grid`,children:[t.map(t=>c(sa,{chat:t,supervisor:e},t.session)),i.map(e=>c(`p`,{class:`seat none`,children:Z(`seats.quiet`,{name:O(S(e))})},e))]})]})}
var da={nick:``,customer:0,service:``,channel:``,queue:``,agent:``,mode:`none`,ownParty:0,waitingSince:``,isClosed:!1,isOver:!1}
,eo={all:`open`,staff:`coach`,supervisors:`unseen`}
;function to(e,t,n){switch(t.type){case`created`:return{...e,service:t.service,channel:t.channel??``};case`joined`:{let{party:r,role:i,nick:a=``,agent:o,audience:s=`all`}=t.party
;return i===`customer`?{...e,nick:a,customer:r}:o===n?{...e,ownParty:r,mode:eo[String(s)]??`open`}:e}case`left`:return t.party===e.ownParty?{...e,ownParty:0,mode:`none`}:e;case`attachment_pending`:case`message`:return t.by===e.customer&&t.by?{...e,waitingSince:e.waitingSince||t.at}:t.audience===`all`&&(t.by!==void 0||t.external)?{...e,waitingSince:``}:e;case`notice`:return t.kind===`nick`&&t.by===e.customer?{...e,nick:t.nick??e.nick}:e;case`queued`:return{...e,queue:t.queue,agent:``,waitingSince:e.waitingSince||t.since||t.at};case`assigned`:return{...e,agent:t.agent};case`concluded`:return t.agent===e.agent?{...e,agent:``}:e;case`closed`:return{...e,isClosed:!0,waitingSince:``};case`stopped`:return{...e,isClosed:!0,isOver:!0,mode:`none`,waitingSince:``};default:return t.type,e}}
var no=class{constructor(e,{socket:t,store:n,me:i,followed:a=``}){this.next=da,this.session=e,this.store=n,this.followed=a,this.model=t.open(e,{serverResumes:a!==``,onEvent:t=>{this.next=to(this.next,t,i),ae(t)&&setTimeout(()=>r(e),dt)
}}),this.summary=ce(()=>this.model.events.value.length?this.next:da)
}
draft(e){return it(this.store,`session.${this.session}.draft.${e}`)}
join(e){let{thread:t}=this.model
;this.summary.value.ownParty&&t.post({op:`leave`,then:`keep`}),t.post({op:`join`,as:`supervisor`,audience:{unseen:`supervisors`,coach:`staff`,open:`all`}[e]})
}
}
,ro=class{constructor(e){this.own=t(null),this.wanted=t(new Set),this.supervisor=e
}
get isPossible(){let{capacity:e=0,load:t=0}=this.own.value??{}
;return t+this.wanted.value.size<e}
async go(e,t){this.want(e,!0),await this.supervisor.report(Z(`take.done`),async()=>{let n={id:T(),...t?{from:t}:{}}
;await R(`POST /v1/sessions/{session}/pull`,{path:{session:e},body:n}),this.supervisor.monitor(e)
}),this.want(e,!1)
}
receive({agent:e}){e&&(this.own.value=e)
}
want(e,t){let n=new Set(this.wanted.value)
;t?n.add(e):n.delete(e),this.wanted.value=n
}
}
,io=200
,Q=new le(`sessionStorage`,`holdfast.watch.`)
,ao=class{constructor(e){this.board=t(null),this.chats=t([]),this.followed=t(Q.get(`followed`)??[]),this.feedback=t(null),this.dialog=t(null),this.trends=new ln(Q),this.isUnsupported=t(!1),this.stopTrends=()=>{},this.stopErasures=()=>{},this.boardRequestId=``,this.followRequests=new Map,this.me=e.agent,this.socket=new re(e,{store:Q,onFrame:e=>this.receive(e),onConnect:()=>this.onConnect()}),this.take=new ro(this)
}
start(){let e=ce(()=>Math.floor(j.value/6e4))
;this.stopTrends=C(()=>{this.board.value&&this.trends.add(this.board.value.queues,e.value*6e4)
}),this.stopErasures=p(e=>this.drop(e));
for(let e
 of Q.get(`seats`)??[])this.monitor(e);
let{monitor:t}=a.peek()
;t&&(this.monitor(t),w({monitor:``})),this.socket.start()
}
stop(){this.stopTrends(),this.stopErasures(),this.socket.stop()
}
monitor(e){if(this.chats.value.some(t=>t.session===e))return;let t=new no(e,{socket:this.socket,store:Q,me:this.me})
;this.setChats([...this.chats.value,t]);
let n=C(()=>{t.model.events.value.length&&setTimeout(()=>this.enter(t,n),io)
})
}
enter(e,t,n=`none`){t();
let{mode:r,agent:i,isClosed:a}=e.summary.value
;r===`none`&&i!==this.me&&!a&&this.chats.value.includes(e)&&e.model.outbox.value.length===0&&e.join(n===`none`?`unseen`:n)
}
join(e,t){e.followed=``,this.socket.adopt(e.session),this.setChats(this.chats.value),e.join(t)
}
leave(e){let{ownParty:t,agent:n}=e.summary.value
;if(this.drop(e.session),!t||n===this.me)return;let r={id:T(),then:`keep`}
;R(`POST /v1/sessions/{session}/leave`,{path:{session:e.session},body:r}).catch(()=>null)
}
follow(e){this.followed.value.includes(e)||(this.setFollowed([...this.followed.value,e]),this.requestFollow(e))
}
requestFollow(e){let t=T()
;this.followRequests.set(t,e),this.socket.send({op:`follow`,id:t,what:`agent:${e}`})
}
unfollow(e){this.setFollowed(this.followed.value.filter(t=>t!==e)),this.socket.send({op:`unfollow`,id:T(),what:`agent:${e}`});
for(let t
 of this.chats.value)t.followed===e&&this.drop(t.session)
}
dismissEnded(){for(let e
 of this.chats.value)e.summary.value.isOver&&this.drop(e.session)
}
async transfer(e,t,n,r=``){await this.report(Z(`done.handed`,{name:O(n)}),async()=>{let n={session:e}
;r&&await R(`POST /v1/sessions/{session}/notes`,{path:n,body:{id:T(),text:r}}),await R(`POST /v1/sessions/{session}/transfer`,{path:n,body:{id:T(),...t}})
})
}
async close({session:e,after:t}){let n={path:{session:e},body:{id:T(),after:t??null}}
;await this.report(Z(`done.closed`),()=>R(`POST /v1/sessions/{session}/close`,n))
}
async setAgentState(e,t,n){let r={path:{agent:e},body:{id:T(),state:n}}
;await this.report(Z(`done.${n}`,{name:t}),()=>R(`POST /v1/agents/{agent}/state`,r))
}
async report(e,t){try{await t(),this.feedback.value={text:e,isError:!1}
}catch(e){if(!(e instanceof ct))throw e;this.feedback.value={text:L(e.details),isError:!0}
}}
onConnect(){b(),this.boardRequestId=T(),this.socket.send({op:`follow`,id:this.boardRequestId,what:`board`}),this.followRequests.clear();
for(let e
 of this.followed.value)this.requestFollow(e)
}
receive(e){let{board:t,followed:n,refused:r}=e
;t&&(this.board.value=t,this.refreshChoices(t)),n?.over?this.onFollowEnded(n.session,n.agent):n&&!this.chats.value.some(({session:e})=>e===n.session)&&this.setChats([...this.chats.value,new no(n.session,{socket:this.socket,store:Q,me:this.me,followed:n.agent})]),t?this.isUnsupported.value=!1:r&&r.id===this.boardRequestId?this.isUnsupported.value=!0:r&&this.onRejected(r),this.take.receive(e)
}
onRejected(e){let t=this.followRequests.get(e.id??``)
;t&&this.setFollowed(this.followed.value.filter(e=>e!==t)),this.feedback.value={text:L(e),isError:!0}
}
refreshChoices({queues:e}){let t=new Set(x.value?.queues.map(({queue:e})=>e))
;x.value&&e.some(({queue:e})=>!t.has(e))&&b()
}
onFollowEnded(e,t){let n=this.chats.value.find(t=>t.session===e)
;if(!n||n.summary.value.isClosed)return;if(n.followed===t)return this.drop(e);let{mode:r}=n.summary.value
;this.socket.rewatch(e),setTimeout(()=>{n.summary.value.mode===`none`&&this.enter(n,()=>{},r)
},io)
}
drop(e){this.socket.close(e),this.setChats(this.chats.value.filter(t=>t.session!==e))
}
setChats(e){this.chats.value=e,Q.set(`seats`,e.filter(({followed:e})=>!e).map(({session:e})=>e))
}
setFollowed(e){this.followed.value=e,Q.set(`followed`,e)
}
}
;function oo({who:t}){let n=P(()=>new ao(t),[])
;W(()=>(n.start(),()=>n.stop()),[]);
let r=n.board.value
,i=un(r)
,o=n.chats.value.length>0||n.followed.value.length>0
;return c(oe,{page:`watch`,socket:n.socket,status:c(es,{supervisor:n}),children:[c(`main`,{class:`page ${o?`watching`:``}`,children:[c(`header`,{children:[c(`h1`,{children:Z(`title`)}),c(co,{}),c(lo,{}),c(`span`,{class:`grow`}),c(`a`,{class:`button bare low`,href:k({view:`open`,unit:a.value.unit??``}),children:[c(ut,{}),Z(`conversations`)]}),c(`a`,{class:`button bare low`,href:function(){let e=a.value.unit
;return`${ne(`watch/wall`)}?${new URLSearchParams({...e?{unit:e}:{},limit:String(B.value)})}`}(),target:`_blank`,rel:`noopener opener`,children:[c(se,{}),Z(`wall.open`)]})]}),c(uo,{supervisor:n}),e.value?r?c(so,{supervisor:n,board:r,backlog:i}):c(ts,{isOld:n.isUnsupported.value}):c(ns,{})]}),c(sr,{supervisor:n})]})}
function so({supervisor:e,board:t,backlog:n}){let r=e.trends.trend.value
,i=dn(t,a.value.unit??``)
,o=X(`queue`,!!n,t.today?.from.slice(0,10))
,s=X(`agent`,!!n,t.today?.from.slice(0,10))
,l=c(ti,{agents:i.agents,workOf:s,supervisor:e})
,u=e.chats.value.length>0||e.followed.value.length>0
;return c(M,{children:[t.partial&&c(`p`,{class:`notice`,role:`status`,children:Z(`board.partial`)}),c(oi,{board:t}),c(sn,{board:i,backlog:n,trend:r}),c(`div`,{class:`split`,children:[c(`div`,{class:`stack`,children:[c(di,{queues:i.queues,workOf:n&&o,trend:r}),n&&c(ai,{board:t,backlog:n}),u&&l]}),u?c(ua,{supervisor:e}):l]})]})}
function co(){let e=x.value?.units??[]
;if(e.length<2)return null;let t=Z(`filter.unit`)
;return c(`select`,{class:`pick`,"aria-label":t,title:t,value:a.value.unit??``,onChange:({currentTarget:e})=>w({unit:e.value}),children:[c(`option`,{value:``,children:Z(`filter.units`)}),e.map(({unit:e,title:t})=>c(`option`,{value:e,children:t||e},e))]})}
function lo(){let e=Z(`filter.limit`)
,t=[...new Set([...et,B.value])].sort((e,t)=>e-t)
;return c(`select`,{class:`pick`,"aria-label":e,title:e,value:B.value,onChange:({currentTarget:e})=>{rt(Number(e.value)),w({limit:``})
},children:t.map(e=>c(`option`,{value:e,children:Z(`filter.limitIs`,{time:N(e)})},e))})}
function uo({supervisor:e}){let t=e.feedback.value
,n=V(0)
;return y(()=>{e.feedback.value&&(n.value=j.peek())
}),y(()=>{j.value-n.value>8e3&&e.feedback.peek()?.isError===!1&&(e.feedback.value=null)
}),c(`div`,{role:t?.isError?`alert`:`status`,class:`news ${t?.isError?`bad`:``}`,children:t&&c(M,{children:[c(`span`,{class:`grow`,children:t.text}),c(E,{bare:!0,small:!0,iconLabel:Z(`news.away`),icon:Y,onClick:()=>e.feedback.value=null})]})})}
function es({supervisor:e}){let t=e.take.own.value?.busy??0
;return c(`span`,{children:t?Z(`status.own`,{count:t}):Z(`status.watch`)})}
var ts=({isOld:e})=>c(`p`,{class:`empty`,role:`status`,children:Z(e?`board.old`:`board.waits`)})
,ns=()=>c(`div`,{class:`empty`,children:[c(`h2`,{children:Z(`need.supervisor`)}),c(`p`,{children:Z(`need.how`)}),c(`a`,{...F(`watch`,`inbox`),children:Z(`seat.desk`)})]})
,$=document.getElementById(`page`)
;await m(navigator.languages,l),$&&nt(c(function(){let e=de.value
;return e?c(oo,{who:e},e.agent):c(_,{})},{}),$);
