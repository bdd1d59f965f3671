import{$ as e,$n as t,An as n,Ct as r,E as i,Fn as a,Gr as o,Gt as s,Hn as c,Hr as l,In as u,Jn as d,Jr as f,Kr as p,L as m,Ln as h,Lr as g,Lt as _,M as ee,P as v,Pn as te,Pr as y,R as ne,S as b,T as re,Tn as x,U as ie,Un as S,Vr as C,W as ae,Wt as oe,X as w,Y as se,Z as ce,Zr as T,_n as le,at as E,b as D,br as ue,ct as de,dr as et,er as tt,f as nt,fr as rt,ft as O,gr as k,h as A,it as j,jn as M,lt as it,m as at,ni as N,nr as P,ot as F,p as I,q as ot,qr as L,qt as st,ri as ct,sr as lt,ti as R,tn as z,un as ut,v as dt,w as en,wn as B,wt as tn,x as V,yt as H,z as nn,zn as U,zr as rn}from"./shared.js";import{t as an}from"./Routing.js";import{a as on,c as sn,d as cn,f as W,i as ln,l as un,n as dn,o as er,r as tr,s as nr,t as rr,u as ir}from"./board.js";import{W as ar,o as or,s as sr}from"./channels.js";import{S as cr,g as lr,h as ur}from"./talk.js";var G=[`state`,`queue`,`service`,`agent`,`text`]
,dr=[`unit`,`limit`]
,ei=new Map([[`open`,`active`],[`after`,`wrap_up`]])
;function ti({supervisor:e}){let t=e.dialog.value
;return t?t.what===`routing`?B(an,{...t,onClose:()=>e.dialog.value=null}):t.what===`hand`?B(ri,{asks:t,supervisor:e},t.session):B(ii,{asks:t,supervisor:e}):null}
function ni(){let e=M.value?.queues??[]
,t=M.value?.agents??[]
;return[...e.map(({queue:e})=>({value:`queue ${e}`,label:U(e),group:W(`hand.queue`)})),...t.map(e=>({value:`agent ${e.agent}`,label:dt(e),hint:e.queues.map(U).join(`, `),group:W(`hand.colleague`)}))]}
function ri({asks:{session:e,name:t},supervisor:n}){let a=C(``)
,o=C(``)
,s=D(()=>[a.value.trim()])
,c=ni()
,l=()=>n.dialog.value=null
,u=t=>{let r=new FormData(t)
,a=String(r.get(`target`)??``).trim()
,s=i(c,a)
;if(!s){o.value=W(`hand.unknown`,{name:g(a)});
return}let[u=``,d=``]=s.value.split(/ (.*)/s)
;l(),n.transfer(e,u===`agent`?{agent:d}:{queue:d},s.label,String(r.get(`word`)??``).trim())
}
,d=W(`hand.title`,{name:g(t)})
;return B(H,{label:d,class:`ask`,onClose:l,children:B(`form`,{onSubmit:e=>{e.preventDefault(),u(e.currentTarget)
},children:[B(`h2`,{children:d}),B(en,{name:`target`,label:W(`hand.to`),empty:s,choices:c,text:a.value,onText:e=>{a.value=e,o.value=``
},trouble:o.value}),B(tn,{label:W(`hand.note`),name:`word`,lines:2}),B(`div`,{class:`row`,children:[B(r,{type:`submit`,primary:!0,children:W(`hand.go`)}),B(r,{onClick:l,children:W(`dialog.cancel`)})]})]})})}
function ii({asks:{session:e,name:t},supervisor:n}){let i=()=>n.dialog.value=null
,a=W(`close.title`,{name:g(t)})
;return B(H,{label:a,class:`ask`,onClose:i,children:B(`form`,{onSubmit:t=>{t.preventDefault(),i(),n.close(e)
},children:[B(`h2`,{children:a}),B(`p`,{children:W(`close.what`)}),B(`div`,{class:`row`,children:[B(r,{type:`submit`,primary:!0,children:W(`act.close`)}),B(r,{onClick:i,children:W(`dialog.cancel`)})]})]})})}
function ai(e,t,n){let r=new Map(e.map(e=>[e.agent,e]))
,i=(M.value?.agents??[]).filter(({units:e})=>!n||e.includes(n)).map(e=>({one:e,value:e.agent,label:e.nick,hint:[S(e.skills),...e.queues.map(U)].join(` `)}))
;return re(i,t).map(({one:e})=>r.get(e.agent)??{...e,busy:e.load,reason:null,since:null})}
function K({agents:e,supervisor:t}){let n=e.filter(({state:e})=>e===`ready`||e===`not_ready`).length
,r=C(``)
,[i,a]=[u.value?r.value.trim():``,b.value.unit??``]
,o=D(()=>i?[i]:[],a,!0)
,s=[...sn(i?ai(e,i,a):e)].filter(([,e])=>e.length>0)
;return B(`section`,{class:u.value?`card agents many`:`card agents`,"aria-labelledby":`agents`,children:[B(`h2`,{id:`agents`,children:[W(`agents.title`),` `,B(`span`,{children:W(`agents.signedIn`,{count:n})})]}),u.value&&B(`div`,{class:`group`,children:B(`input`,{type:`search`,class:`field`,"aria-label":W(`agents.find`),placeholder:W(`agents.find`),value:r.value,onInput:({currentTarget:e})=>r.value=e.value})}),s.length===0&&B(`p`,{class:`none`,children:i?o:W(`agents.none`)}),s.map(([e,n])=>B(`div`,{class:`group`,children:[B(`h3`,{children:[W(`agents.${e}`),` `,B(`span`,{children:n.length})]}),B(`ul`,{class:e===`look`?`one`:``,children:n.map(n=>B(si,{row:n,group:e,supervisor:t},n.agent))})]},e)),te()&&B(oi,{})]})}
function oi(){let e=f(()=>new de(()=>d(`GET /v1/inbox/counts`,{})),[])
;R(()=>()=>e.cancel(),[]);
let t=e.data.value?.agents
;return B(`details`,{class:`group`,onToggle:({currentTarget:t})=>t.open&&void e.load(),children:[B(`summary`,{children:W(`agents.assigned`)}),!t?.length&&B(`p`,{class:`soft`,children:e.problem.value?it(e.problem.value):W(t?`agents.noneAssigned`:`board.waits`)}),B(`ul`,{class:`one`,children:t?.map(({agent:e,open:t,snoozed:n})=>B(`li`,{children:[B(`a`,{class:`link`,href:w({view:`mine`,agent:e}),children:x(e)}),B(`span`,{class:`end soft`,children:W(`agents.counts`,{open:t,snoozed:n})})]},e))})]})}
function si({row:e,group:t,supervisor:n}){let{agent:i,nick:o,busy:s,capacity:c,reason:l,since:u}=e
,d=n.followed.value.includes(i)
,f=g(o)
,p=ir(e)
,m=e.state===`ready`?`not_ready`:`ready`
,h=S(e.skills)
;return B(`li`,{children:[B(`button`,{type:`button`,class:`link`,"aria-pressed":d,title:W(d?`agents.unfollow`:`agents.follow`,{name:f}),onClick:()=>d?n.unfollow(i):n.follow(i),children:[B(`span`,{class:`cut`,dir:`auto`,children:o}),B(oe,{size:`small`})]}),t===`look`&&B(`span`,{class:`soft cut grow`,children:W(`agents.lost`,{count:s})}),t===`away`&&B(`span`,{class:`soft cut grow`,children:l===`no_answer`?W(`agents.noAnswer`):l}),t===`away`&&p===0?B(`span`,{class:`end soft`,children:u?F(E(u)):``}):B(`a`,{class:`load end`,title:W(`agents.listOf`,{name:f}),href:w({view:`mine`,agent:i}),children:[B(`span`,{class:`full`,style:{"--t":c?Math.min(1,p/c):1}}),W(`agents.load`,{busy:p,capacity:c})]}),t!==`look`&&a()&&B(v,{label:W(`agents.actions`,{name:f}),icon:z,children:[h&&B(`p`,{class:`soft`,children:W(`agents.skills`,{skills:h})}),B(r,{bare:!0,onClick:()=>void n.setAgentState(i,f,m),children:W(`agents.${m}`)})]})]})}
function ci({board:e,backlog:t}){let r=new Map(on(t))
,i=[...new Set([...r.keys(),...(e.today?.inbox??[]).map(({channel:e})=>e)])]
;return i.length===0?null:B(`section`,{class:`card`,"aria-labelledby":`backlog`,children:[B(`h2`,{id:`backlog`,children:[W(`backlog.title`),` `,B(`span`,{children:W(t.partial?`backlog.partial`:`queues.order`)})]}),B(`table`,{class:`backlog`,children:[B(`thead`,{children:B(`tr`,{children:[B(`th`,{scope:`col`,children:W(`inbox.channel`)}),[`backlog.waiting`,`backlog.followUps`,`backlog.oldest`,`backlog.inTime`].map(e=>B(`th`,{scope:`col`,class:`n`,children:W(e)},e))]})}),B(`tbody`,{children:i.map(t=>{let{waiting:i=0,follow_up:a=0,oldest_since:o=null}=r.get(t)??{}
;return B(`tr`,{children:[B(`th`,{scope:`row`,children:[B(`span`,{class:`tide`,style:{"--t":0}}),n(t)]}),B(`td`,{class:`n`,children:i}),B(`td`,{class:`n`,children:a}),B(`td`,{class:`n`,children:o?F(E(o)):`–`}),B(`td`,{class:`n`,children:er(e,t)})]},t)})})]})]})}
function li({board:e}){let t=[...e.waiting,...e.open.filter(un)].filter(({overdue:e})=>e).length
;return B(`div`,{role:`alert`,class:t?`news bad`:`news`,children:[t>0&&B(`span`,{class:`grow`,children:W(`overdue.count`,{count:t})}),t>0&&B(`a`,{class:`button low`,href:w({view:`open`,state:`overdue`}),children:W(`overdue.show`)})]})}
function ui(e,t,n){let r=new Map(t.map(e=>[n(e),e]))
;return[...e.map(e=>{let t=r.get(n(e))
;return r.delete(n(e)),{row:t??e,gone:t===void 0}}),...[...r.values()].map(e=>({row:e,gone:!1}))]}
function di(e,t,n=``){let r=C(!1)
,i=T(e)
,a=T(n)
,o=a.current===n
;a.current=n;
let s=r.value&&o?ui(i.current,e,t):e.map(e=>({row:e,gone:!1}))
;i.current=s.map(({row:e})=>e);
let c=e=>()=>r.value=e
;return{list:s,hands:{onPointerEnter:c(!0),onPointerLeave:c(!1),onFocusIn:({target:e})=>{e.matches(`:focus-visible`)&&(r.value=!0)
},onFocusOut:({currentTarget:e,relatedTarget:t})=>{let n=e
;!n.contains(t)&&!n.matches(`:hover`)&&(r.value=!1)
}}}}
function ea({queues:e,trend:t}){let{list:n,hands:r}=di(cn(e),({queue:e})=>e)
;return B(`section`,{class:`card`,"aria-labelledby":`queues`,children:[B(`h2`,{id:`queues`,children:[W(`queues.title`),` `,B(`span`,{children:W(`queues.order`)})]}),e.length===0?B(`p`,{class:`none`,children:W(`queues.none`)}):B(`table`,{class:`queues`,...r,children:[B(`thead`,{children:B(`tr`,{children:[B(`th`,{scope:`col`,children:B(`span`,{class:`unseen`,children:W(`queues.name`)})}),B(`th`,{scope:`col`,class:`n`,children:W(`queues.line`)}),B(`th`,{scope:`col`,class:`n`,children:W(`queues.longest`)}),B(`th`,{scope:`col`,class:`n estimate`,children:W(`queues.estimate`)}),B(`th`,{scope:`col`,class:`hour`,children:W(`queues.hour`)}),B(`th`,{scope:`col`,class:`n`,children:W(`queues.room`)}),B(`th`,{scope:`col`,class:`n`,children:W(`queues.staffed`)})]})}),B(`tbody`,{children:n.map(({row:e})=>B(ta,{row:e,trend:t},e.queue))})]})]})}
function ta({row:e,trend:t}){let{queue:n,waiting:r,longest_since:i,ready:a,staffed:o}=e
,s=A(i)
,c=U(n)
;return B(`tr`,{class:s.heat,children:[B(`th`,{scope:`row`,children:[B(`span`,{class:`tide ${s.heat}`,style:{"--t":s.part}}),B(`a`,{class:`link cut`,dir:`auto`,title:W(`queues.show`,{queue:c}),href:w({view:`open`,queue:n}),children:c})]}),B(`td`,{class:`n`,children:r}),B(`td`,{class:`n time`,children:i?F(s.seconds):`–`}),B(`td`,{class:`n estimate`,children:r>0&&typeof e.wait_s==`number`?F(e.wait_s):`–`}),B(`td`,{class:`hour`,children:B(ra,{counts:ln(t,n,j.value)})}),B(`td`,{class:`n ${r>0&&a===0?`bad`:``}`,children:a}),B(`td`,{class:`n`,children:o})]})}
var q=110
,na=20
;function ra({counts:e}){let t=Math.max(0,...e.map(e=>e??0))
,n=q/(e.length-1)
,r=(e,r)=>`${(r*n).toFixed(1)} ${(18-e/Math.max(4,t)*16).toFixed(1)}`
,i=e.map((t,n)=>t===void 0?``:`${e[n-1]===void 0?`M`:`L`}${r(t,n)}`).join(``)
;return B(`svg`,{class:`spark`,viewBox:`0 0 ${q} ${na}`,role:`img`,"aria-label":W(`queues.hourIs`,{most:t}),children:B(`path`,{d:i})})}
function ia({chat:e,socket:t,name:n}){let i=e.summary.value.mode===`open`
,a=C(`all`)
,o=i?a.value:`staff`
,c=g(n)
;return B(cr,{class:o===`staff`?`whispers`:``,draft:e.draft(o),label:o===`staff`?W(`write.coach`,{name:c}):y(`write.label`),hint:o===`staff`?W(`write.coach`,{name:c}):y(`write.hint`),onSend:t=>e.model.send(t,{audience:o}),onTyping:n=>{o===`all`&&t.send({op:`typing`,session:e.session,on:n})
},before:i&&B(`fieldset`,{class:`switch`,children:[B(`legend`,{class:`unseen`,children:W(`write.to`)}),[`all`,`staff`].map(t=>B(`label`,{children:[B(`input`,{type:`radio`,name:`to-${e.session}`,checked:o===t,onChange:()=>a.value=t}),t===`staff`&&B(s,{size:`small`}),B(`span`,{class:`cut`,children:t===`staff`?W(`write.toColleagues`):W(`write.toCustomer`,{name:c})})]},t))]}),after:B(r,{type:`submit`,primary:!0,iconLabel:y(`write.send`),icon:ut,class:`send`})},o)}
var aa=[`unseen`,`coach`,`open`]
,oa={join:`seat.part`,leave:`seat.part`}
;function sa({chat:t,supervisor:n}){let{model:i}=t
,a=t.summary.value
,o=ee(a.nick,t.session)
,s=A(a.waitingSince)
,l=i.events.value.length===0
,u=a.queue?U(a.queue):a.service&&c(a.service)
,d=a.agent===n.me
;return B(`article`,{class:`seat`,"aria-label":W(`seat.title`,{name:g(o)}),children:[B(`header`,{class:`tide ${s.heat}`,style:{"--t":s.part},children:[B(`h3`,{class:`cut`,dir:`auto`,children:l?W(`seat.loads`):o}),B(ar,{channel:a.channel}),B(`span`,{class:`soft cut grow small-text`,children:[u,a.agent&&W(`people.with`,{agent:g(x(a.agent))})].filter(Boolean).join(` · `)}),a.waitingSince&&B(`span`,{class:`time`,title:W(`seat.waits`,{time:F(s.seconds)}),children:F(s.seconds)}),!a.isClosed&&!l&&B(la,{chat:t,name:o,supervisor:n}),B(r,{bare:!0,small:!0,iconLabel:W(`seat.leave`),icon:_,onClick:()=>n.leave(t)})]}),B(or,{model:i,canWrite:a.mode===`open`&&!a.isClosed,children:[B(ur,{model:i}),B(lr,{model:i,explain:O,describeWrite:e=>sr(e)??W(oa[e.frame.op]??`seat.more`),onEdit:(e,{frame:n})=>{let r=t.draft(n.audience===`staff`?`staff`:`all`)
;r.value=r.value?`${e}
${r.value}`:e
}})]}),a.isClosed?B(`p`,{class:`under`,children:W(`seat.over`)}):B(`footer`,{children:[d?B(`p`,{class:`under`,children:[W(`seat.yours`),` `,B(`a`,{...e(`watch`,`inbox`),children:W(`seat.desk`)})]}):B(ca,{chat:t,supervisor:n}),(a.mode===`coach`||a.mode===`open`)&&B(ia,{chat:t,socket:n.socket,name:o})]})]})}
function ca({chat:e,supervisor:t}){let{mode:n}=e.summary.value
;return B(`fieldset`,{class:`switch`,children:[B(`legend`,{class:`unseen`,children:W(`seat.part`)}),aa.map(r=>B(`label`,{children:[B(`input`,{type:`radio`,name:`part-${e.session}`,checked:n===r,onChange:()=>t.join(e,r)}),W(`seat.${r}`)]},r))]})}
function la({chat:{session:e,summary:t},name:n,supervisor:i}){let{take:a}=i
,o=a.wanted.value.has(e)
;return B(v,{label:W(`seat.more`),icon:z,children:[B(r,{bare:!0,onClick:()=>i.dialog.value={what:`hand`,session:e,name:n},children:W(`act.hand`)}),t.value.agent!==i.me&&(o||a.isPossible)&&B(r,{bare:!0,disabled:o,onClick:()=>void a.go(e,t.value.agent||null),children:W(o?`act.taking`:`act.take`)}),B(r,{bare:!0,onClick:()=>i.dialog.value={what:`routing`,session:e,name:n},children:W(`act.routingLong`)}),B(r,{bare:!0,onClick:()=>i.dialog.value={what:`close`,session:e,name:n},children:W(`act.close`)})]})}
function ua({supervisor:e}){let t=e.chats.value
,n=t.filter(({summary:e})=>e.value.isOver).length
,i=e.followed.value.filter(e=>!t.some(({followed:t})=>t===e))
;return B(`section`,{class:`seats`,"aria-label":W(`seats.title`),children:[(e.followed.value.length>0||n>0)&&B(`header`,{children:[e.followed.value.map(t=>B(`span`,{class:`chip`,children:[W(`seats.of`,{name:g(x(t))}),B(`button`,{type:`button`,class:`link`,"aria-label":W(`agents.unfollow`,{name:x(t)}),onClick:()=>e.unfollow(t),children:W(`seats.stop`)})]},t)),B(`span`,{class:`grow`}),n>0&&B(r,{bare:!0,small:!0,onClick:()=>e.dismissEnded(),children:W(`seats.clear`,{count:n})})]}),B(`div`,{class:`grid`,children:[t.map(t=>B(sa,{chat:t,supervisor:e},t.session)),i.map(e=>B(`p`,{class:`seat none`,children:W(`seats.quiet`,{name:g(x(e))})},e))]})]})}
var J={nick:``,customer:0,service:``,channel:``,queue:``,agent:``,mode:`none`,ownParty:0,waitingSince:``,isClosed:!1,isOver:!1}
,da={all:`open`,staff:`coach`,supervisors:`unseen`}
;function eo(e,t,n){switch(t.type){case`created`:return{...e,service:t.service,channel:t.channel??``};case`joined`:{let{party:r,role:i,nick:a=``,agent:o,audience:s=`all`}=t.party
;return i===`customer`?{...e,nick:a,customer:r}:o===n?{...e,ownParty:r,mode:da[String(s)]??`open`}:e}case`left`:return t.party===e.ownParty?{...e,ownParty:0,mode:`none`}:e;case`attachment_pending`:case`message`:return t.by===e.customer&&t.by?{...e,waitingSince:e.waitingSince||t.at}:t.audience===`all`&&(t.by!==void 0||t.external)?{...e,waitingSince:``}:e;case`notice`:return t.kind===`nick`&&t.by===e.customer?{...e,nick:t.nick??e.nick}:e;case`queued`:return{...e,queue:t.queue,agent:``,waitingSince:e.waitingSince||t.since||t.at};case`assigned`:return{...e,agent:t.agent};case`concluded`:return t.agent===e.agent?{...e,agent:``}:e;case`closed`:return{...e,isClosed:!0,waitingSince:``};case`stopped`:return{...e,isClosed:!0,isOver:!0,mode:`none`,waitingSince:``};default:return t.type,e}}
var Y=class{constructor(e,{socket:t,store:n,me:r,followed:i=``}){this.next=J,this.session=e,this.store=n,this.followed=i,this.model=t.open(e,{serverResumes:i!==``,onEvent:t=>{this.next=eo(this.next,t,r),ie(t)&&setTimeout(()=>nn(e),ne)
}}),this.summary=o(()=>this.model.events.value.length?this.next:J)
}
draft(e){return lt(this.store,`session.${this.session}.draft.${e}`)}
join(e){let{thread:t}=this.model
;this.summary.value.ownParty&&t.post({op:`leave`,then:`keep`}),t.post({op:`join`,as:`supervisor`,audience:{unseen:`supervisors`,coach:`staff`,open:`all`}[e]})
}
}
,to=3e4
,no=class{constructor(e){this.own=L(null),this.wanted=L(new Set),this.before=null,this.supervisor=e
}
get isPossible(){let{capacity:e=0,busy:t=0,load:n=t}=this.own.value??{}
;return n+this.wanted.value.size<e}
async go(e,t){this.want(e,!0),await(a()?this.pull(e,t):this.transferToSelf(e))
}
async pull(e,t){await this.supervisor.report(W(`take.done`),async()=>{let n={id:k(),...t?{from:t}:{}}
;await P(`POST /v1/sessions/{session}/pull`,{path:{session:e},body:n}),this.supervisor.monitor(e)
}),this.want(e,!1)
}
async transferToSelf(e){await this.supervisor.report(W(`take.comes`),async()=>{try{let t={id:k(),agent:this.supervisor.me}
;await P(`POST /v1/sessions/{session}/transfer`,{path:{session:e},body:t}),await this.ready()
}catch(t){throw this.want(e,!1),t}setTimeout(()=>this.givesUp(e),to)
})
}
receive({agent:e,offer:t}){e&&(this.own.value=e),t&&!a()&&this.answer(t)
}
async answer({reservation:e,session:t}){let n=this.wanted.value.has(t)
;if(!n&&!this.before)return;let r={path:{reservation:e},body:{id:k(),session:t}}
;if(!n)return void P(`POST /v1/offers/{reservation}/decline`,r).catch(()=>null);await this.supervisor.report(W(`take.done`),()=>P(`POST /v1/offers/{reservation}/accept`,r)),this.supervisor.monitor(t),this.want(t,!1)
}
givesUp(e){this.wanted.value.has(e)&&(this.want(e,!1),this.supervisor.feedback.value={text:W(`take.late`),isError:!0})
}
want(e,t){let n=new Set(this.wanted.value)
;t?n.add(e):n.delete(e),this.wanted.value=n,n.size===0&&this.back()
}
async ready(){let{value:e}=this.own
;e&&e.state!==`ready`&&!this.before&&(this.before=e.reason?{reason:e.reason}:{},await P(`POST /v1/agents/me/state`,{body:{id:k(),state:`ready`}}))
}
async back(){let{before:e}=this
;this.before=null,e&&await P(`POST /v1/agents/me/state`,{body:{id:k(),...e,state:`not_ready`}}).catch(()=>null)
}
}
,X=200
,Z=new et(`sessionStorage`,`holdfast.watch.`)
,ro=class{constructor(e){this.board=L(null),this.chats=L([]),this.followed=L(Z.get(`followed`)??[]),this.feedback=L(null),this.dialog=L(null),this.trends=new tr(Z),this.isUnsupported=L(!1),this.stopTrends=()=>{},this.stopErasures=()=>{},this.boardRequestId=``,this.followRequests=new Map,this.me=e.agent,this.socket=new m(e,{store:Z,onFrame:e=>this.receive(e),onConnect:()=>this.onConnect()}),this.take=new no(this)
}
start(){let e=o(()=>Math.floor(j.value/6e4))
;this.stopTrends=p(()=>{this.board.value&&this.trends.add(this.board.value.queues,e.value*6e4)
}),this.stopErasures=ae(e=>this.drop(e));
for(let e
 of Z.get(`seats`)??[])this.monitor(e);
let{monitor:t}=b.peek()
;t&&(this.monitor(t),V({monitor:``})),this.socket.start()
}
stop(){this.stopTrends(),this.stopErasures(),this.socket.stop()
}
monitor(e){if(this.chats.value.some(t=>t.session===e))return;let t=new Y(e,{socket:this.socket,store:Z,me:this.me})
;this.setChats([...this.chats.value,t]);
let n=p(()=>{t.model.events.value.length&&setTimeout(()=>this.enter(t,n),X)
})
}
enter(e,t,n=`none`){t();
let{mode:r,agent:i,isClosed:a}=e.summary.value
;r===`none`&&i!==this.me&&!a&&this.chats.value.includes(e)&&e.model.outbox.value.length===0&&e.join(n===`none`?`unseen`:n)
}
join(e,t){e.followed=``,this.socket.adopt(e.session),this.setChats(this.chats.value),e.join(t)
}
leave(e){let{ownParty:t,agent:n}=e.summary.value
;if(this.drop(e.session),!t||n===this.me)return;let r={id:k(),then:`keep`}
;P(`POST /v1/sessions/{session}/leave`,{path:{session:e.session},body:r}).catch(()=>null)
}
follow(e){this.followed.value.includes(e)||(this.setFollowed([...this.followed.value,e]),this.requestFollow(e))
}
requestFollow(e){let t=k()
;this.followRequests.set(t,e),this.socket.send({op:`follow`,id:t,what:`agent:${e}`})
}
unfollow(e){this.setFollowed(this.followed.value.filter(t=>t!==e)),this.socket.send({op:`unfollow`,id:k(),what:`agent:${e}`});
for(let t
 of this.chats.value)t.followed===e&&this.drop(t.session)
}
dismissEnded(){for(let e
 of this.chats.value)e.summary.value.isOver&&this.drop(e.session)
}
async transfer(e,t,n,r=``){await this.report(W(`done.handed`,{name:g(n)}),async()=>{let n={session:e}
;r&&await P(`POST /v1/sessions/{session}/notes`,{path:n,body:{id:k(),text:r}}),await P(`POST /v1/sessions/{session}/transfer`,{path:n,body:{id:k(),...t}})
})
}
async close(e){let t={path:{session:e},body:{id:k()}}
;await this.report(W(`done.closed`),()=>P(`POST /v1/sessions/{session}/close`,t))
}
async setAgentState(e,t,n){let r={path:{agent:e},body:{id:k(),state:n}}
;await this.report(W(`done.${n}`,{name:t}),()=>P(`POST /v1/agents/{agent}/state`,r))
}
async report(e,t){try{await t(),this.feedback.value={text:e,isError:!1}
}catch(e){if(!(e instanceof rt))throw e;this.feedback.value={text:O(e.details),isError:!0}
}}
onConnect(){h(),this.boardRequestId=k(),this.socket.send({op:`follow`,id:this.boardRequestId,what:`board`}),this.followRequests.clear();
for(let e
 of this.followed.value)this.requestFollow(e)
}
receive(e){let{board:t,followed:n,refused:r}=e
;t&&(this.board.value=t,this.refreshChoices(t)),n?.over?this.onFollowEnded(n.session,n.agent):n&&!this.chats.value.some(({session:e})=>e===n.session)&&this.setChats([...this.chats.value,new Y(n.session,{socket:this.socket,store:Z,me:this.me,followed:n.agent})]),t?this.isUnsupported.value=!1:r&&r.id===this.boardRequestId?this.isUnsupported.value=!0:r&&this.onRejected(r),this.take.receive(e)
}
onRejected(e){let t=this.followRequests.get(e.id??``)
;t&&this.setFollowed(this.followed.value.filter(e=>e!==t)),this.feedback.value={text:O(e),isError:!0}
}
refreshChoices({queues:e}){let t=new Set(M.value?.queues.map(({queue:e})=>e))
;M.value&&e.some(({queue:e})=>!t.has(e))&&h()
}
onFollowEnded(e,t){let n=this.chats.value.find(t=>t.session===e)
;if(!n||n.summary.value.isClosed)return;if(n.followed===t)return this.drop(e);let{mode:r}=n.summary.value
;this.socket.rewatch(e),setTimeout(()=>{n.summary.value.mode===`none`&&this.enter(n,()=>{},r)
},X)
}
drop(e){this.socket.close(e),this.setChats(this.chats.value.filter(t=>t.session!==e))
}
setChats(e){this.chats.value=e,Z.set(`seats`,e.filter(({followed:e})=>!e).map(({session:e})=>e))
}
setFollowed(e){this.followed.value=e,Z.set(`followed`,e)
}
}
;function io({who:e}){let n=f(()=>new ro(e),[])
;R(()=>(n.start(),()=>n.stop()),[]);
let r=n.board.value
,i=nr(r)
,a=n.chats.value.length>0||n.followed.value.length>0
;return B(se,{page:`watch`,socket:n.socket,status:B(lo,{supervisor:n}),children:[B(`main`,{class:`page ${a?`watching`:``}`,children:[B(`header`,{children:[B(`h1`,{children:W(`title`)}),B(oo,{}),B(so,{}),B(`span`,{class:`grow`}),B(`a`,{class:`button bare low`,href:w({view:`open`,unit:b.value.unit??``}),children:[B(le,{}),W(`conversations`)]}),B(`a`,{class:`button bare low`,href:function(){let e=b.value.unit
;return`${ce(`watch/wall`)}?${new URLSearchParams({...e?{unit:e}:{},limit:String(I.value)})}`}(),target:`_blank`,rel:`noopener opener`,children:[B(st,{}),W(`wall.open`)]})]}),B(co,{supervisor:n}),t.value?r?B(ao,{supervisor:n,board:r,backlog:i}):B(uo,{isOld:n.isUnsupported.value}):B(es,{})]}),B(ti,{supervisor:n})]})}
function ao({supervisor:e,board:t,backlog:n}){let r=e.trends.trend.value
,i=rr(t,b.value.unit??``)
,a=e.chats.value.length>0||e.followed.value.length>0
;return B(N,{children:[t.partial&&B(`p`,{class:`notice`,role:`status`,children:W(`board.partial`)}),B(li,{board:t}),B(dn,{board:i,backlog:n,trend:r}),B(`div`,{class:`split`,children:[B(`div`,{class:`stack`,children:[B(ea,{queues:i.queues,trend:r}),n&&B(ci,{board:t,backlog:n}),a&&B(K,{agents:i.agents,supervisor:e})]}),a?B(ua,{supervisor:e}):B(K,{agents:i.agents,supervisor:e})]})]})}
function oo(){let e=M.value?.units??[]
;if(e.length<2)return null;let t=W(`filter.unit`)
;return B(`select`,{class:`pick`,"aria-label":t,title:t,value:b.value.unit??``,onChange:({currentTarget:e})=>V({unit:e.value}),children:[B(`option`,{value:``,children:W(`filter.units`)}),e.map(({unit:e,title:t})=>B(`option`,{value:e,children:t||e},e))]})}
function so(){let e=W(`filter.limit`)
,t=[...new Set([...nt,I.value])].sort((e,t)=>e-t)
;return B(`select`,{class:`pick`,"aria-label":e,title:e,value:I.value,onChange:({currentTarget:e})=>{at(Number(e.value)),V({limit:``})
},children:t.map(e=>B(`option`,{value:e,children:W(`filter.limitIs`,{time:F(e)})},e))})}
function co({supervisor:e}){let t=e.feedback.value
,n=C(0)
;return l(()=>{e.feedback.value&&(n.value=j.peek())
}),l(()=>{j.value-n.value>8e3&&e.feedback.peek()?.isError===!1&&(e.feedback.value=null)
}),B(`div`,{role:t?.isError?`alert`:`status`,class:`news ${t?.isError?`bad`:``}`,children:t&&B(N,{children:[B(`span`,{class:`grow`,children:t.text}),B(r,{bare:!0,small:!0,iconLabel:W(`news.away`),icon:_,onClick:()=>e.feedback.value=null})]})})}
function lo({supervisor:e}){let t=e.take.own.value?.busy??0
;return B(`span`,{children:t?W(`status.own`,{count:t}):W(`status.watch`)})}
var uo=({isOld:e})=>B(`p`,{class:`empty`,role:`status`,children:W(e?`board.old`:`board.waits`)})
,es=()=>B(`div`,{class:`empty`,children:[B(`h2`,{children:W(`need.supervisor`)}),B(`p`,{children:W(`need.how`)}),B(`a`,{...e(`watch`,`inbox`),children:W(`seat.desk`)})]})
,Q=document.getElementById(`page`)
,$=function(e){if(e.monitor||!G.some(t=>e[t]))return null;let t=Object.entries(e).filter(([e])=>[...G,...dr].includes(e))
,n=ei.get(e.state??``)
;return{view:`open`,...Object.fromEntries(t),...n&&{state:n}}}(b.peek())
;await rn(navigator.languages,ue),$?location.replace(w($)):Q&&ct(B(function(){let e=tt.value
;return e?B(io,{who:e},e.agent):B(ot,{})},{}),Q);
