import{C as e,En as t,Fn as n,Gr as r,Hn as i,Nn as a,Pn as o,Wr as s,Yr as c,Zn as l,at as u,ct as d,di as f,h as p,ni as m,nr as h,oi as g,ot as _,p as v,pt as y,qr as b,st as x}from"./shared.js";var S=r({title:`Monitor`,"filter.unit":`Unit`,"filter.units":`All units`,"filter.limit":`Target wait time`,"filter.limitIs":`Target {time}`,"wall.open":`Wallboard`,"board.waits":`Loading…`,"board.partial":`Part of the cluster is not responding. Some queues, agents and conversations are missing until it recovers.`,"board.old":`This server version does not support the monitor. Ask your administrator to upgrade it.`,"tile.line":`In queue`,"tile.hourAgo":`{count} an hour ago`,"tile.longestInQueue":`Longest in queue`,"tile.noQueue":`The queues are empty`,"tile.nobody":`No customers waiting`,"tile.where":`{queue}, target {time}`,"tile.room":`Available agents`,"tile.signedIn":`of {count} signed in`,"backlog.title":`Backlog`,"backlog.waiting":`Waiting`,"backlog.followUps":`Follow-ups`,"backlog.oldest":`Oldest wait`,"backlog.inTime":`In time today`,"backlog.partial":`not all customers could be counted`,"backlog.team":`{count} unattended, {share} in time today`,"inbox.channel":`Channel`,"tile.followUps":`Needs follow-up`,"tile.allUnits":`in all your queues`,"tile.open":`Active conversations`,"tile.more":`capacity for {count} more`,"queues.title":`Queues`,"queues.order":`longest wait first`,"queues.none":`There are no queues that you can see.`,"queues.name":`Queue`,"queues.line":`In queue`,"queues.longest":`Longest`,"queues.hour":`Last hour`,"queues.hourIs":`Peak queue length in the last hour: {most}`,"queues.room":`Available`,"queues.staffed":`Signed in`,"queues.show":`Show conversations in {queue}`,"people.with":`With {agent}`,"act.hand":`Transfer`,"act.take":`Take over`,"act.taking":`Assigning to you…`,"act.close":`End chat`,"agents.title":`Agents`,"agents.signedIn":`{count} signed in`,"agents.find":`Find by name, queue or skill`,"agents.look":`Needs attention`,"agents.room":`Available`,"agents.full":`At capacity`,"agents.away":`Unavailable`,"agents.none":`No agents are signed in.`,"agents.load":`{busy} of {capacity}`,"agents.lost":`signed out with {count} open`,"agents.follow":`Monitor all conversations of {name}`,"agents.unfollow":`Stop monitoring {name}`,"agents.list":`List`,"agents.listOf":`List the conversations of {name}`,"seats.title":`Monitored conversations`,"seats.of":`All conversations of {name}`,"seats.quiet":`{name} has no active conversations. New ones open here automatically.`,"seats.stop":`Stop`,"seats.clear":{one:`Dismiss {count} ended conversation`,other:`Dismiss {count} ended conversations`},"seat.title":`Conversation with {name}`,"seat.loads":`Loading…`,"seat.leave":`Stop monitoring`,"seat.more":`More`,"seat.part":`Monitoring mode`,"seat.unseen":`Monitor`,"seat.coach":`Coach`,"seat.open":`Barge in`,"seat.yours":`This conversation is assigned to you. Complete it in the inbox.`,"seat.desk":`Open inbox`,"seat.over":`The chat has ended.`,"seat.waits":`Waiting for a reply for {time}`,"write.coach":`Internal note, not visible to {name}`,"write.toCustomer":`Reply to {name}`,"write.toColleagues":`Internal note`,"write.to":`Message type`,"hand.title":`Transfer {name}`,"hand.to":`Queue or agent`,"hand.queue":`Queue`,"hand.colleague":`Agent`,"hand.note":`Transfer note`,"hand.go":`Transfer`,"hand.unknown":`No queue or agent is named “{name}”. Choose from the list.`,"close.title":`End the chat with {name}?`,"close.what":`The customer is notified that the chat has ended. This cannot be undone.`,"dialog.cancel":`Cancel`,"done.handed":`Transferred to {name}.`,"done.closed":`Chat ended.`,"take.comes":`Assigning to you…`,"take.done":`Assigned to you. Reply here or in the inbox.`,"take.late":`The assignment timed out. The conversation keeps its queue position.`,"news.away":`Dismiss`,"status.watch":`Monitoring only`,"status.own":{one:`{count} assigned to you`,other:`{count} assigned to you`},"need.supervisor":`This page requires the supervisor role.`,"need.how":`Sign in as a supervisor or ask an admin for the role. Your conversations are in the inbox.`,"wall.title":`Wallboard`,"wall.everything":`All queues`,"today.title":`Today`,"today.sample":`Sample data`,"today.offered":`Offered`,"today.answered":`Answered`,"today.abandoned":`Abandoned`,"today.level":`Service level`,"today.levelTarget":`Service level, target {target}`,"today.missed":`below target`,"today.asa":`Speed of answer`,"today.queueOffered":`Offered today`,"today.queueLevel":`Service level today`,"queues.estimate":`Est. wait`,"act.routingLong":`Routing details`,"overdue.count":{one:`{count} conversation has missed its reply deadline.`,other:`{count} conversations have missed their reply deadline.`},"overdue.show":`Show`,"agents.actions":`Actions for {name}`,"agents.ready":`Set available`,"agents.not_ready":`Set unavailable`,"agents.noAnswer":`Missed offers`,"done.ready":`{name} is now available.`,"done.not_ready":`{name} is now unavailable.`,conversations:`Open conversations`,"agents.skills":`Skills: {skills}.`,"agents.onLeave":`On leave`,"agents.assigned":`Assigned in the inbox`,"agents.noneAssigned":`Nothing is assigned.`,"agents.counts":`{open} open, {snoozed} snoozed`},{de:()=>s(()=>import(`./watch-de.js`),[],import.meta.url)})
;function C(e){let t=({longest_since:e})=>e?Date.parse(e):1/0
,n=({waiting:e,ready:t})=>e>0&&t===0?0:1
,r=(e,n)=>t(e)===t(n)?0:t(e)-t(n)
;return[...e].sort((e,t)=>r(e,t)||n(e)-n(t)||t.waiting-e.waiting||e.queue.localeCompare(t.queue))}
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
;function A(t){let n=c(()=>Math.floor(u.value/O)).value
,r=g(n)
;document.hidden||(r.current=n);
let[i,a]=[e.value.unit||void 0,h.value]
,o=y(async()=>a?l(`GET /v1/statistics/backlog`,{query:{of:`channel`,unit:i},timeoutMs:k}):null,`${i} ${a}`,r.current).data.value
;return o&&(t?.unattended!==void 0||o.total.waiting>o.total.queued)?o:null}
var j=({rows:e})=>Object.entries(e).sort(([,e],[,t])=>(e.oldest_since??``).localeCompare(t.oldest_since??``))
;function M({today:t},n){let r=e.value.unit
,i=(t?.inbox??[]).filter(e=>(!n||e.channel===n)&&(!r||e.unit===r))
,a=i.reduce((e,t)=>e+t.in_time,0)
,o=i.reduce((e,t)=>e+t.late,a)
;return o?(a/o).toLocaleString(b.value,{style:`percent`,maximumFractionDigits:1}):`–`}
var N=6e4
;function P(e,t,n){let r=Math.floor(n/N)
,i={}
;for(let{queue:n,waiting:a}
of t){let t=Object.entries(e[n]??{}).filter(([e])=>Number(e)>r-60)
;i[n]={...Object.fromEntries(t),[r]:Math.max(a,e[n]?.[r]??0)}
}return i}
function F(e,t,n){let r=Math.floor(n/N)-60+1
;return Array.from({length:60},(n,i)=>e[t]?.[r+i])}
var I=class{constructor(e){this.trend=m({}),this.store=e,this.trend.value=e.get(`trend`)??{}
}
add(e,t){this.trend.value=P(this.trend.peek(),e,t),this.store.set(`trend`,this.trend.value)
}
}
;function L({board:e,backlog:n,trend:r}){let{queues:a,agents:o,open:s,more:c}=e
,l=a.reduce((e,t)=>e+t.waiting,0)
,f=a.filter(e=>e.longest_since).sort((e,t)=>(e.longest_since??``).localeCompare(t.longest_since??``))[0]
,m=p(f?.longest_since)
,h=o.filter(({state:e})=>e===`ready`||e===`not_ready`)
,g=h.filter(e=>e.state===`ready`&&E(e)<e.capacity)
,_=g.reduce((e,t)=>e+t.capacity-E(t),0)
,y=e=>c.agents>0?`${e}+`:e
,b=a.map(({queue:e})=>F(r,e,u.value)[0])
,x=b.every(e=>e!==void 0)?b.reduce((e,t)=>(e??0)+(t??0),0):void 0
;return t(`dl`,{class:`card tiles`,children:[t(z,{name:S(`tile.line`),value:String(l),more:x===void 0?``:S(`tile.hourAgo`,{count:x})}),t(z,{name:S(`tile.longestInQueue`),value:f?d(m.seconds):`–`,more:f?S(`tile.where`,{queue:i(f.queue),time:d(v.value)}):S(`tile.noQueue`),heat:m.heat}),t(z,{name:S(`tile.room`),value:String(y(g.length)),more:S(`tile.signedIn`,{count:y(h.length)}),heat:l>0&&g.length===0&&c.agents===0?`hot`:``}),t(z,{name:S(`tile.open`),value:String(s.filter(w).length+c.open),more:S(`tile.more`,{count:y(_)})}),n&&t(R,{board:e,backlog:n}),!!e.follow_ups&&t(z,{name:S(`tile.followUps`),value:String(e.follow_ups),more:S(`tile.allUnits`)})]})}
function R({board:n,backlog:r}){let{waiting:i,oldest_since:o}=r.total
,[s]=j(r)[0]??[]
,c=e.value.unit?void 0:n.unattended
;return t(f,{children:[t(z,{name:S(`backlog.title`),value:`${i}${r.partial?`+`:``}`,more:c===void 0?``:S(`backlog.team`,{count:c,share:M(n)})}),t(z,{name:S(`backlog.oldest`),value:o?x(_(o)):`–`,more:s?a(s):S(`tile.nobody`)})]})}
function z({name:e,value:n,more:r,heat:i=``}){return t(`div`,{class:`tile ${i}`,children:[t(`dt`,{children:e}),t(`dd`,{class:`figure`,children:n}),t(`dd`,{children:r})]})}
function B(e,t){let r=o.value
;if(!t||!r)return e;let i=new Set(r.queues.filter(e=>e.unit===t).map(({queue:e})=>e))
,a=new Set(r.services.filter(e=>e.unit===t).map(({service:e})=>e))
,s=({service:e})=>a.has(e)
;return{...e,queues:e.queues.filter(({queue:e})=>i.has(e)),agents:e.agents.filter(({agent:e})=>n(e)?.units.includes(t)),waiting:e.waiting.filter(s),open:e.open.filter(s),today:e.today&&{...e.today,queues:e.today.queues.filter(({queue:e})=>i.has(e))}}}
export{j as a,T as c,C as d,S as f,F as i,w as l,L as n,M as o,I as r,A as s,B as t,E as u};