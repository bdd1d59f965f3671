import{$ as e,Dn as t,En as n,Fr as r,Kr as i,Lr as a,Nn as o,Pr as s,Tn as c,Vn as l,X as u,Xr as m,Z as g,at as p,d,et as h,f,qn as _,ti as v,x,yn as b,zr as y}from"./shared.js";var S=r({title:`Monitor`,"filter.unit":`Unit`,"filter.units":`All units`,"filter.limit":`Target wait time`,"filter.limitIs":`Target {time}`,"wall.open":`Wallboard`,"board.waits":`Loading…`,"board.partial":`Part of the cluster is not responding. Some teams, agents and conversations are missing until it recovers.`,"board.old":`This server version does not support the monitor. Ask your administrator to upgrade it.`,"tile.line":`In queue`,"tile.hourAgo":`{count} an hour ago`,"tile.longestInQueue":`Longest in queue`,"tile.noQueue":`The queues are empty`,"tile.nobody":`No customers waiting`,"tile.where":`{queue}, target {time}`,"tile.room":`Available agents`,"tile.signedIn":`of {count} signed in`,"backlog.title":`Backlog`,"backlog.waiting":`Waiting`,"backlog.followUps":`Follow-ups`,"backlog.oldest":`Oldest wait`,"backlog.inTime":`In time today`,"backlog.replies":`Replies today`,"agents.work":`Waiting in the inbox: {waiting} · Replies today: {replies}`,"backlog.partial":`not all customers could be counted`,"backlog.team":`{count} unattended, {share} in time today`,"inbox.channel":`Channel`,"tile.followUps":`Needs follow-up`,"tile.allUnits":`in all your teams`,"tile.open":`Active conversations`,"tile.more":`capacity for {count} more`,"queues.title":`Teams`,"queues.order":`longest wait first`,"queues.none":`There are no teams that you can see.`,"queues.name":`Team`,"queues.line":`In queue`,"queues.longest":`Longest`,"queues.hour":`Last hour`,"queues.hourIs":`Peak queue length in the last hour: {most}`,"queues.room":`Available`,"queues.staffed":`Signed in`,"queues.show":`Show conversations in {queue}`,"people.with":`With {agent}`,"act.hand":`Transfer`,"act.take":`Take over`,"act.taking":`Assigning to you…`,"act.close":`End chat`,"agents.title":`Agents`,"agents.signedIn":`{count} signed in`,"agents.find":`Find by name, team or skill`,"agents.look":`Needs attention`,"agents.room":`Available`,"agents.full":`At capacity`,"agents.away":`Unavailable`,"agents.none":`No agents are signed in.`,"agents.load":`{busy} of {capacity}`,"agents.lost":`signed out with {count} open`,"agents.follow":`Monitor all conversations of {name}`,"agents.unfollow":`Stop monitoring {name}`,"agents.list":`List`,"agents.listOf":`List the conversations of {name}`,"seats.title":`Monitored conversations`,"seats.of":`All conversations of {name}`,"seats.quiet":`{name} has no active conversations. New ones open here automatically.`,"seats.stop":`Stop`,"seats.clear":{one:`Dismiss {count} ended conversation`,other:`Dismiss {count} ended conversations`},"seat.title":`Conversation with {name}`,"seat.loads":`Loading…`,"seat.leave":`Stop monitoring`,"seat.more":`More`,"seat.part":`Monitoring mode`,"seat.unseen":`Monitor`,"seat.coach":`Coach`,"seat.open":`Barge in`,"seat.yours":`This conversation is assigned to you. Complete it in the inbox.`,"seat.desk":`Open inbox`,"seat.over":`The chat has ended.`,"seat.waits":`Waiting for a reply for {time}`,"write.coach":`Internal note, not visible to {name}`,"write.toCustomer":`Reply to {name}`,"write.toColleagues":`Internal note`,"write.to":`Message type`,"hand.title":`Transfer {name}`,"hand.to":`Team or agent`,"hand.queue":`Team`,"hand.colleague":`Agent`,"hand.note":`Transfer note`,"hand.go":`Transfer`,"hand.unknown":`No team or agent is named “{name}”. Choose from the list.`,"close.title":`End the chat with {name}?`,"close.what":`The customer is notified that the chat has ended. This cannot be undone.`,"dialog.cancel":`Cancel`,"done.handed":`Transferred to {name}.`,"done.closed":`Chat ended.`,"take.done":`Assigned to you. Reply here or in the inbox.`,"news.away":`Dismiss`,"status.watch":`Monitoring only`,"status.own":{one:`{count} assigned to you`,other:`{count} assigned to you`},"need.supervisor":`This page requires the supervisor role.`,"need.how":`Sign in as a supervisor or ask an admin for the role. Your conversations are in the inbox.`,"wall.title":`Wallboard`,"wall.everything":`All teams`,"today.title":`Today`,"today.sample":`Sample data`,"today.offered":`Offered`,"today.answered":`Answered`,"today.abandoned":`Abandoned`,"today.level":`Service level`,"today.levelTarget":`Service level, target {target}`,"today.missed":`below target`,"today.asa":`Speed of answer`,"today.queueOffered":`Offered today`,"today.queueLevel":`Service level today`,"queues.estimate":`Est. wait`,"act.routingLong":`Routing details`,"overdue.count":{one:`{count} conversation has missed its reply deadline.`,other:`{count} conversations have missed their reply deadline.`},"overdue.show":`Show`,"agents.actions":`Actions for {name}`,"agents.ready":`Set available`,"agents.not_ready":`Set unavailable`,"agents.noAnswer":`Missed offers`,"done.ready":`{name} is now available.`,"done.not_ready":`{name} is now unavailable.`,conversations:`Open conversations`,"agents.skills":`Skills: {skills}.`,"agents.onLeave":`On leave`,"agents.assigned":`Assigned in the inbox`,"agents.noneAssigned":`Nothing is assigned.`,"agents.counts":`{open} open, {snoozed} snoozed`},{de:()=>s(()=>import(`./watch-de.js`),[],import.meta.url)})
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
;function A(e,t){let n=y(()=>Math.floor(u.value/O)).value
,r=m(n)
;document.hidden||(r.current=n);
let i=x.value.unit||void 0
;return p(async()=>e?t(i):null,`${i} ${e}`,r.current).data.value}
var j=(e,t)=>l(`GET /v1/statistics/backlog`,{query:{of:e,unit:t},timeoutMs:k})
;function M(e){let t=A(_.value,e=>j(`channel`,e))
;return t&&(e?.unattended!==void 0||t.total.waiting>t.total.queued)?t:null}
function N(e,t,n){let r=A(t,t=>j(e,t))
,i=A(t&&!!n,t=>l(`GET /v1/statistics`,{query:{of:e,unit:t,from:n??``,to:n??``,metrics:`inbox_replies`},timeoutMs:k}))
;return e=>{let{waiting:t=0,queued:n=0,oldest_since:a=null}=r?.rows[e]??{}
;return{waiting:t-n,since:a,replies:i?.rows.find(t=>t.id===e)?.metrics.inbox_replies??0}}}
var P=({rows:e})=>Object.entries(e).sort(([,e],[,t])=>(e.oldest_since??``).localeCompare(t.oldest_since??``))
;function F({today:e},t){let n=x.value.unit
,r=(e?.inbox??[]).filter(e=>(!t||e.channel===t)&&(!n||e.unit===n))
,i=r.reduce((e,t)=>e+t.in_time,0)
,o=r.reduce((e,t)=>e+t.late,i)
;return o?(i/o).toLocaleString(a.value,{style:`percent`,maximumFractionDigits:1}):`–`}
var I=6e4
;function L(e,t,n){let r=Math.floor(n/I)-60+1
;return Array.from({length:60},(n,i)=>e[t]?.[r+i])}
var R=class{constructor(e){this.trend=i({}),this.store=e,this.trend.value=e.get(`trend`)??{}
}
add(e,t){this.trend.value=function(e,t,n){let r=Math.floor(n/I)
,i={}
;for(let{queue:n,waiting:a}
of t){let t=Object.entries(e[n]??{}).filter(([e])=>Number(e)>r-60)
;i[n]={...Object.fromEntries(t),[r]:Math.max(a,e[n]?.[r]??0)}
}return i}(this.trend.peek(),e,t),this.store.set(`trend`,this.trend.value)
}
}
;function z({board:e,backlog:t,trend:n}){let{queues:r,agents:i,open:a,more:s}=e
,c=r.reduce((e,t)=>e+t.waiting,0)
,l=r.filter(e=>e.longest_since).sort((e,t)=>(e.longest_since??``).localeCompare(t.longest_since??``))[0]
,m=f(l?.longest_since)
,g=i.filter(({state:e})=>e===`ready`||e===`not_ready`)
,p=g.filter(e=>e.state===`ready`&&E(e)<e.capacity)
,_=p.reduce((e,t)=>e+t.capacity-E(t),0)
,v=e=>s.agents>0?`${e}+`:e
,x=r.map(({queue:e})=>L(n,e,u.value)[0])
,y=x.every(e=>e!==void 0)?x.reduce((e,t)=>(e??0)+(t??0),0):void 0
;return b(`dl`,{class:`card tiles`,children:[b(V,{name:S(`tile.line`),value:String(c),more:y===void 0?``:S(`tile.hourAgo`,{count:y})}),b(V,{name:S(`tile.longestInQueue`),value:l?h(m.seconds):`–`,more:l?S(`tile.where`,{queue:o(l.queue),time:h(d.value)}):S(`tile.noQueue`),heat:m.heat}),b(V,{name:S(`tile.room`),value:String(v(p.length)),more:S(`tile.signedIn`,{count:v(g.length)}),heat:c>0&&p.length===0&&s.agents===0?`hot`:``}),b(V,{name:S(`tile.open`),value:String(a.filter(w).length+s.open),more:S(`tile.more`,{count:v(_)})}),t&&b(B,{board:e,backlog:t}),!!e.follow_ups&&b(V,{name:S(`tile.followUps`),value:String(e.follow_ups),more:S(`tile.allUnits`)})]})}
function B({board:t,backlog:n}){let{waiting:r,oldest_since:i}=n.total
,[a]=P(n)[0]??[]
,o=x.value.unit?void 0:t.unattended
;return b(v,{children:[b(V,{name:S(`backlog.title`),value:`${r}${n.partial?`+`:``}`,more:o===void 0?``:S(`backlog.team`,{count:o,share:F(t)})}),b(V,{name:S(`backlog.oldest`),value:i?e(g(i)):`–`,more:a?c(a):S(`tile.nobody`)})]})}
function V({name:e,value:t,more:n,heat:r=``}){return b(`div`,{class:`tile ${r}`,children:[b(`dt`,{children:e}),b(`dd`,{class:`figure`,children:t}),b(`dd`,{children:n})]})}
function H(e,r){let i=n.value
;if(!r||!i)return e;let a=new Set(i.queues.filter(e=>e.unit===r).map(({queue:e})=>e))
,o=new Set(i.services.filter(e=>e.unit===r).map(({service:e})=>e))
,s=({service:e})=>o.has(e)
;return{...e,queues:e.queues.filter(({queue:e})=>a.has(e)),agents:e.agents.filter(({agent:e})=>t(e)?.units.includes(r)),waiting:e.waiting.filter(s),open:e.open.filter(s),today:e.today&&{...e.today,queues:e.today.queues.filter(({queue:e})=>a.has(e))}}}
export{P as a,N as c,E as d,C as f,L as i,T as l,z as n,F as o,S as p,R as r,M as s,H as t,w as u};