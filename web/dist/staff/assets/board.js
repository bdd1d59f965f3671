import{$n as e,$r as t,C as n,En as r,Hr as i,Jn as a,Kr as o,Mn as s,Nn as c,Pn as l,Vr as u,Wr as d,at as f,ci as _,ct as m,h,ot as g,p,pt as v,ri as y,st as b,zn as x}from"./shared.js";var S=i({title:`Monitor`,"filter.unit":`Unit`,"filter.units":`All units`,"filter.limit":`Target wait time`,"filter.limitIs":`Target {time}`,"wall.open":`Wallboard`,"board.waits":`Loading…`,"board.partial":`Part of the cluster is not responding. Some queues, agents and conversations are missing until it recovers.`,"board.old":`This server version does not support the monitor. Ask your administrator to upgrade it.`,"tile.line":`In queue`,"tile.hourAgo":`{count} an hour ago`,"tile.longestInQueue":`Longest in queue`,"tile.noQueue":`The queues are empty`,"tile.nobody":`No customers waiting`,"tile.where":`{queue}, target {time}`,"tile.room":`Available agents`,"tile.signedIn":`of {count} signed in`,"backlog.title":`Backlog`,"backlog.waiting":`Waiting`,"backlog.followUps":`Follow-ups`,"backlog.oldest":`Oldest wait`,"backlog.inTime":`In time today`,"backlog.replies":`Replies today`,"agents.work":`Waiting in the inbox: {waiting} · Replies today: {replies}`,"backlog.partial":`not all customers could be counted`,"backlog.team":`{count} unattended, {share} in time today`,"inbox.channel":`Channel`,"tile.followUps":`Needs follow-up`,"tile.allUnits":`in all your queues`,"tile.open":`Active conversations`,"tile.more":`capacity for {count} more`,"queues.title":`Queues`,"queues.order":`longest wait first`,"queues.none":`There are no queues that you can see.`,"queues.name":`Queue`,"queues.line":`In queue`,"queues.longest":`Longest`,"queues.hour":`Last hour`,"queues.hourIs":`Peak queue length in the last hour: {most}`,"queues.room":`Available`,"queues.staffed":`Signed in`,"queues.show":`Show conversations in {queue}`,"people.with":`With {agent}`,"act.hand":`Transfer`,"act.take":`Take over`,"act.taking":`Assigning to you…`,"act.close":`End chat`,"agents.title":`Agents`,"agents.signedIn":`{count} signed in`,"agents.find":`Find by name, queue or skill`,"agents.look":`Needs attention`,"agents.room":`Available`,"agents.full":`At capacity`,"agents.away":`Unavailable`,"agents.none":`No agents are signed in.`,"agents.load":`{busy} of {capacity}`,"agents.lost":`signed out with {count} open`,"agents.follow":`Monitor all conversations of {name}`,"agents.unfollow":`Stop monitoring {name}`,"agents.list":`List`,"agents.listOf":`List the conversations of {name}`,"seats.title":`Monitored conversations`,"seats.of":`All conversations of {name}`,"seats.quiet":`{name} has no active conversations. New ones open here automatically.`,"seats.stop":`Stop`,"seats.clear":{one:`Dismiss {count} ended conversation`,other:`Dismiss {count} ended conversations`},"seat.title":`Conversation with {name}`,"seat.loads":`Loading…`,"seat.leave":`Stop monitoring`,"seat.more":`More`,"seat.part":`Monitoring mode`,"seat.unseen":`Monitor`,"seat.coach":`Coach`,"seat.open":`Barge in`,"seat.yours":`This conversation is assigned to you. Complete it in the inbox.`,"seat.desk":`Open inbox`,"seat.over":`The chat has ended.`,"seat.waits":`Waiting for a reply for {time}`,"write.coach":`Internal note, not visible to {name}`,"write.toCustomer":`Reply to {name}`,"write.toColleagues":`Internal note`,"write.to":`Message type`,"hand.title":`Transfer {name}`,"hand.to":`Queue or agent`,"hand.queue":`Queue`,"hand.colleague":`Agent`,"hand.note":`Transfer note`,"hand.go":`Transfer`,"hand.unknown":`No queue or agent is named “{name}”. Choose from the list.`,"close.title":`End the chat with {name}?`,"close.what":`The customer is notified that the chat has ended. This cannot be undone.`,"dialog.cancel":`Cancel`,"done.handed":`Transferred to {name}.`,"done.closed":`Chat ended.`,"take.done":`Assigned to you. Reply here or in the inbox.`,"news.away":`Dismiss`,"status.watch":`Monitoring only`,"status.own":{one:`{count} assigned to you`,other:`{count} assigned to you`},"need.supervisor":`This page requires the supervisor role.`,"need.how":`Sign in as a supervisor or ask an admin for the role. Your conversations are in the inbox.`,"wall.title":`Wallboard`,"wall.everything":`All queues`,"today.title":`Today`,"today.sample":`Sample data`,"today.offered":`Offered`,"today.answered":`Answered`,"today.abandoned":`Abandoned`,"today.level":`Service level`,"today.levelTarget":`Service level, target {target}`,"today.missed":`below target`,"today.asa":`Speed of answer`,"today.queueOffered":`Offered today`,"today.queueLevel":`Service level today`,"queues.estimate":`Est. wait`,"act.routingLong":`Routing details`,"overdue.count":{one:`{count} conversation has missed its reply deadline.`,other:`{count} conversations have missed their reply deadline.`},"overdue.show":`Show`,"agents.actions":`Actions for {name}`,"agents.ready":`Set available`,"agents.not_ready":`Set unavailable`,"agents.noAnswer":`Missed offers`,"done.ready":`{name} is now available.`,"done.not_ready":`{name} is now unavailable.`,conversations:`Open conversations`,"agents.skills":`Skills: {skills}.`,"agents.onLeave":`On leave`,"agents.assigned":`Assigned in the inbox`,"agents.noneAssigned":`Nothing is assigned.`,"agents.counts":`{open} open, {snoozed} snoozed`},{de:()=>u(()=>import(`./watch-de.js`),[],import.meta.url)})
;function C(e){let t=({longest_since:e})=>e?Date.parse(e):1/0
,n=({waiting:e,ready:t})=>e>0&&t===0?0:1
;return[...e].sort((e,r)=>(t(e)===t(r)?0:t(e)-t(r))||n(e)-n(r)||r.waiting-e.waiting||e.queue.localeCompare(r.queue))}
var w=({state:e,agent:t})=>e===`online`||!!t
;function T(e){let t=new Map([[`look`,[]],[`room`,[]],[`full`,[]],[`away`,[]]])
;for(let n
 of e){let e=D(n)
;e&&t.get(e)?.push(n)
}for(let e
 of t.values())e.sort((e,t)=>e.nick.localeCompare(t.nick));
return t}
var E=({load:e,busy:t})=>e??t
;function D(e){let{state:t,busy:n,capacity:r}=e
;return t===`signed_out`||t===`unknown`?n>0?`look`:null:t===`not_ready`?`away`:E(e)<r?`room`:`full`}
var O=3e4
,k=6e4
;function A(e,t){let r=o(()=>Math.floor(f.value/O)).value
,i=y(r)
;document.hidden||(i.current=r);
let a=n.value.unit||void 0
;return v(async()=>e?t(a):null,`${a} ${e}`,i.current).data.value}
var j=(e,t)=>a(`GET /v1/statistics/backlog`,{query:{of:e,unit:t},timeoutMs:k})
;function M(t){let n=A(e.value,e=>j(`channel`,e))
;return n&&(t?.unattended!==void 0||n.total.waiting>n.total.queued)?n:null}
function N(e,t,n){let r=A(t,t=>j(e,t))
,i=A(t&&!!n,t=>a(`GET /v1/statistics`,{query:{of:e,unit:t,from:n??``,to:n??``,metrics:`inbox_replies`},timeoutMs:k}))
;return e=>{let{waiting:t=0,queued:n=0,oldest_since:a=null}=r?.rows[e]??{}
;return{waiting:t-n,since:a,replies:i?.rows.find(t=>t.id===e)?.metrics.inbox_replies??0}}}
var P=({rows:e})=>Object.entries(e).sort(([,e],[,t])=>(e.oldest_since??``).localeCompare(t.oldest_since??``))
;function F({today:e},t){let r=n.value.unit
,i=(e?.inbox??[]).filter(e=>(!t||e.channel===t)&&(!r||e.unit===r))
,a=i.reduce((e,t)=>e+t.in_time,0)
,o=i.reduce((e,t)=>e+t.late,a)
;return o?(a/o).toLocaleString(d.value,{style:`percent`,maximumFractionDigits:1}):`–`}
var I=6e4
;function L(e,t,n){let r=Math.floor(n/I)-60+1
;return Array.from({length:60},(n,i)=>e[t]?.[r+i])}
var R=class{constructor(e){this.trend=t({}),this.store=e,this.trend.value=e.get(`trend`)??{}
}
add(e,t){this.trend.value=function(e,t,n){let r=Math.floor(n/I)
,i={}
;for(let{queue:n,waiting:a}
of t){let t=Object.entries(e[n]??{}).filter(([e])=>Number(e)>r-60)
;i[n]={...Object.fromEntries(t),[r]:Math.max(a,e[n]?.[r]??0)}
}return i}(this.trend.peek(),e,t),this.store.set(`trend`,this.trend.value)
}
}
;function z({board:e,backlog:t,trend:n}){let{queues:i,agents:a,open:o,more:s}=e
,c=i.reduce((e,t)=>e+t.waiting,0)
,l=i.filter(e=>e.longest_since).sort((e,t)=>(e.longest_since??``).localeCompare(t.longest_since??``))[0]
,u=h(l?.longest_since)
,d=a.filter(({state:e})=>e===`ready`||e===`not_ready`)
,_=d.filter(e=>e.state===`ready`&&E(e)<e.capacity)
,g=_.reduce((e,t)=>e+t.capacity-E(t),0)
,v=e=>s.agents>0?`${e}+`:e
,y=i.map(({queue:e})=>L(n,e,f.value)[0])
,b=y.every(e=>e!==void 0)?y.reduce((e,t)=>(e??0)+(t??0),0):void 0
;return r(`dl`,{class:`card tiles`,children:[r(V,{name:S(`tile.line`),value:String(c),more:b===void 0?``:S(`tile.hourAgo`,{count:b})}),r(V,{name:S(`tile.longestInQueue`),value:l?m(u.seconds):`–`,more:l?S(`tile.where`,{queue:x(l.queue),time:m(p.value)}):S(`tile.noQueue`),heat:u.heat}),r(V,{name:S(`tile.room`),value:String(v(_.length)),more:S(`tile.signedIn`,{count:v(d.length)}),heat:c>0&&_.length===0&&s.agents===0?`hot`:``}),r(V,{name:S(`tile.open`),value:String(o.filter(w).length+s.open),more:S(`tile.more`,{count:v(g)})}),t&&r(B,{board:e,backlog:t}),!!e.follow_ups&&r(V,{name:S(`tile.followUps`),value:String(e.follow_ups),more:S(`tile.allUnits`)})]})}
function B({board:e,backlog:t}){let{waiting:i,oldest_since:a}=t.total
,[o]=P(t)[0]??[]
,c=n.value.unit?void 0:e.unattended
;return r(_,{children:[r(V,{name:S(`backlog.title`),value:`${i}${t.partial?`+`:``}`,more:c===void 0?``:S(`backlog.team`,{count:c,share:F(e)})}),r(V,{name:S(`backlog.oldest`),value:a?b(g(a)):`–`,more:o?s(o):S(`tile.nobody`)})]})}
function V({name:e,value:t,more:n,heat:i=``}){return r(`div`,{class:`tile ${i}`,children:[r(`dt`,{children:e}),r(`dd`,{class:`figure`,children:t}),r(`dd`,{children:n})]})}
function H(e,t){let n=c.value
;if(!t||!n)return e;let r=new Set(n.queues.filter(e=>e.unit===t).map(({queue:e})=>e))
,i=new Set(n.services.filter(e=>e.unit===t).map(({service:e})=>e))
,a=({service:e})=>i.has(e)
;return{...e,queues:e.queues.filter(({queue:e})=>r.has(e)),agents:e.agents.filter(({agent:e})=>l(e)?.units.includes(t)),waiting:e.waiting.filter(a),open:e.open.filter(a),today:e.today&&{...e.today,queues:e.today.queues.filter(({queue:e})=>r.has(e))}}}
export{P as a,N as c,E as d,C as f,L as i,T as l,z as n,F as o,S as p,R as r,M as s,H as t,w as u};