import{$n as e,An as t,Br as n,Fr as r,Ir as i,Jn as a,Mn as o,Rr as s,S as c,Zr as l,at as u,dt as d,h as f,it as p,jn as m,ni as h,ot as g,p as _,qr as v,wn as y,zn as b}from"./shared.js";var x=i({title:`Monitor`,"filter.unit":`Unit`,"filter.units":`All units`,"filter.limit":`Target wait time`,"filter.limitIs":`Target {time}`,"wall.open":`Wallboard`,"board.waits":`Loading…`,"board.partial":`Part of the cluster is not responding. Some queues, agents and conversations are missing until it recovers.`,"board.old":`This server version does not support the monitor. Ask your administrator to upgrade it.`,"tile.line":`In queue`,"tile.hourAgo":`{count} an hour ago`,"tile.longestInQueue":`Longest in queue`,"tile.noQueue":`The queues are empty`,"tile.nobody":`No customers waiting`,"tile.where":`{queue}, target {time}`,"tile.room":`Available agents`,"tile.signedIn":`of {count} signed in`,"backlog.title":`Backlog`,"backlog.waiting":`Waiting`,"backlog.followUps":`Follow-ups`,"backlog.oldest":`Oldest wait`,"backlog.inTime":`In time today`,"backlog.partial":`not all customers could be counted`,"backlog.team":`{count} unattended, {share} in time today`,"inbox.channel":`Channel`,"tile.followUps":`Needs follow-up`,"tile.allUnits":`in all your queues`,"tile.open":`Active conversations`,"tile.more":`capacity for {count} more`,"queues.title":`Queues`,"queues.order":`longest wait first`,"queues.none":`There are no queues that you can see.`,"queues.name":`Queue`,"queues.line":`In queue`,"queues.longest":`Longest`,"queues.hour":`Last hour`,"queues.hourIs":`Peak queue length in the last hour: {most}`,"queues.room":`Available`,"queues.staffed":`Signed in`,"queues.show":`Show conversations in {queue}`,"people.with":`With {agent}`,"act.hand":`Transfer`,"act.take":`Take over`,"act.taking":`Assigning to you…`,"act.close":`End chat`,"agents.title":`Agents`,"agents.signedIn":`{count} signed in`,"agents.find":`Find by name, queue or skill`,"agents.look":`Needs attention`,"agents.room":`Available`,"agents.full":`At capacity`,"agents.away":`Unavailable`,"agents.none":`No agents are signed in.`,"agents.load":`{busy} of {capacity}`,"agents.lost":`signed out with {count} open`,"agents.follow":`Monitor all conversations of {name}`,"agents.unfollow":`Stop monitoring {name}`,"agents.list":`List`,"agents.listOf":`List the conversations of {name}`,"seats.title":`Monitored conversations`,"seats.of":`All conversations of {name}`,"seats.quiet":`{name} has no active conversations. New ones open here automatically.`,"seats.stop":`Stop`,"seats.clear":{one:`Dismiss {count} ended conversation`,other:`Dismiss {count} ended conversations`},"seat.title":`Conversation with {name}`,"seat.loads":`Loading…`,"seat.leave":`Stop monitoring`,"seat.more":`More`,"seat.part":`Monitoring mode`,"seat.unseen":`Monitor`,"seat.coach":`Coach`,"seat.open":`Barge in`,"seat.yours":`This conversation is assigned to you. Complete it in the inbox.`,"seat.desk":`Open inbox`,"seat.over":`The chat has ended.`,"seat.waits":`Waiting for a reply for {time}`,"write.coach":`Internal note, not visible to {name}`,"write.toCustomer":`Reply to {name}`,"write.toColleagues":`Internal note`,"write.to":`Message type`,"hand.title":`Transfer {name}`,"hand.to":`Queue or agent`,"hand.queue":`Queue`,"hand.colleague":`Agent`,"hand.note":`Transfer note`,"hand.go":`Transfer`,"hand.unknown":`No queue or agent is named “{name}”. Choose from the list.`,"close.title":`End the chat with {name}?`,"close.what":`The customer is notified that the chat has ended. This cannot be undone.`,"dialog.cancel":`Cancel`,"done.handed":`Transferred to {name}.`,"done.closed":`Chat ended.`,"take.comes":`Assigning to you…`,"take.done":`Assigned to you. Reply here or in the inbox.`,"take.late":`The assignment timed out. The conversation keeps its queue position.`,"news.away":`Dismiss`,"status.watch":`Monitoring only`,"status.own":{one:`{count} assigned to you`,other:`{count} assigned to you`},"need.supervisor":`This page requires the supervisor role.`,"need.how":`Sign in as a supervisor or ask an admin for the role. Your conversations are in the inbox.`,"wall.title":`Wallboard`,"wall.everything":`All queues`,"today.title":`Today`,"today.sample":`Sample data`,"today.offered":`Offered`,"today.answered":`Answered`,"today.abandoned":`Abandoned`,"today.level":`Service level`,"today.levelTarget":`Service level, target {target}`,"today.missed":`below target`,"today.asa":`Speed of answer`,"today.queueOffered":`Offered today`,"today.queueLevel":`Service level today`,"queues.estimate":`Est. wait`,"act.routingLong":`Routing details`,"overdue.count":{one:`{count} conversation has missed its reply deadline.`,other:`{count} conversations have missed their reply deadline.`},"overdue.show":`Show`,"agents.actions":`Actions for {name}`,"agents.ready":`Set available`,"agents.not_ready":`Set unavailable`,"agents.noAnswer":`Missed offers`,"done.ready":`{name} is now available.`,"done.not_ready":`{name} is now unavailable.`,conversations:`Open conversations`,"agents.skills":`Skills: {skills}.`,"agents.assigned":`Assigned in the inbox`,"agents.noneAssigned":`Nothing is assigned.`,"agents.counts":`{open} open, {snoozed} snoozed`},{de:()=>r(()=>import(`./watch-de.js`),[],import.meta.url)})
;function S(e){let t=({longest_since:e})=>e?Date.parse(e):1/0
,n=({waiting:e,ready:t})=>e>0&&t===0?0:1
,r=(e,n)=>t(e)===t(n)?0:t(e)-t(n)
;return[...e].sort((e,t)=>r(e,t)||n(e)-n(t)||t.waiting-e.waiting||e.queue.localeCompare(t.queue))}
var C=({state:e,agent:t})=>e===`online`||!!t
;function w(e){let t=new Map([[`look`,[]],[`room`,[]],[`full`,[]],[`away`,[]]])
;for(let n
 of e){let e=E(n)
;e&&t.get(e)?.push(n)
}for(let e
 of t.values())e.sort((e,t)=>e.nick.localeCompare(t.nick));
return t}
var T=({load:e,busy:t})=>e??t
;function E(e){let{state:t,busy:n,capacity:r}=e
;return t===`signed_out`||t===`unknown`?n>0?`look`:null:t===`not_ready`?`away`:T(e)<r?`room`:`full`}
var D=3e4
,O=6e4
;function k(t){let r=n(()=>Math.floor(p.value/D)).value
,i=l(r)
;document.hidden||(i.current=r);
let[o,s]=[c.value.unit||void 0,e.value]
,u=d(async()=>s?a(`GET /v1/statistics/backlog`,{query:{of:`channel`,unit:o},timeoutMs:O}):null,`${o} ${s}`,i.current).data.value
;return u&&(t?.unattended!==void 0||u.total.waiting>u.total.queued)?u:null}
var A=({rows:e})=>Object.entries(e).sort(([,e],[,t])=>(e.oldest_since??``).localeCompare(t.oldest_since??``))
;function j({today:e},t){let n=c.value.unit
,r=(e?.inbox??[]).filter(e=>(!t||e.channel===t)&&(!n||e.unit===n))
,i=r.reduce((e,t)=>e+t.in_time,0)
,a=r.reduce((e,t)=>e+t.late,i)
;return a?(i/a).toLocaleString(s.value,{style:`percent`}):`–`}
var M=6e4
;function N(e,t,n){let r=Math.floor(n/M)
,i={}
;for(let{queue:n,waiting:a}
of t){let t=Object.entries(e[n]??{}).filter(([e])=>Number(e)>r-60)
;i[n]={...Object.fromEntries(t),[r]:Math.max(a,e[n]?.[r]??0)}
}return i}
function P(e,t,n){let r=Math.floor(n/M)-60+1
;return Array.from({length:60},(n,i)=>e[t]?.[r+i])}
var F=class{constructor(e){this.trend=v({}),this.store=e,this.trend.value=e.get(`trend`)??{}
}
add(e,t){this.trend.value=N(this.trend.peek(),e,t),this.store.set(`trend`,this.trend.value)
}
}
;function I({board:e,backlog:t,trend:n}){let{queues:r,agents:i,open:a,more:o}=e
,s=r.reduce((e,t)=>e+t.waiting,0)
,c=r.filter(e=>e.longest_since).sort((e,t)=>(e.longest_since??``).localeCompare(t.longest_since??``))[0]
,l=f(c?.longest_since)
,u=i.filter(({state:e})=>e===`ready`||e===`not_ready`)
,d=u.filter(e=>e.state===`ready`&&T(e)<e.capacity)
,m=d.reduce((e,t)=>e+t.capacity-T(t),0)
,h=e=>o.agents>0?`${e}+`:e
,v=r.map(({queue:e})=>P(n,e,p.value)[0])
,S=v.every(e=>e!==void 0)?v.reduce((e,t)=>(e??0)+(t??0),0):void 0
;return y(`dl`,{class:`card tiles`,children:[y(R,{name:x(`tile.line`),value:String(s),more:S===void 0?``:x(`tile.hourAgo`,{count:S})}),y(R,{name:x(`tile.longestInQueue`),value:c?g(l.seconds):`–`,more:c?x(`tile.where`,{queue:b(c.queue),time:g(_.value)}):x(`tile.noQueue`),heat:l.heat}),y(R,{name:x(`tile.room`),value:String(h(d.length)),more:x(`tile.signedIn`,{count:h(u.length)}),heat:s>0&&d.length===0&&o.agents===0?`hot`:``}),y(R,{name:x(`tile.open`),value:String(a.filter(C).length+o.open),more:x(`tile.more`,{count:h(m)})}),t&&y(L,{board:e,backlog:t}),!!e.follow_ups&&y(R,{name:x(`tile.followUps`),value:String(e.follow_ups),more:x(`tile.allUnits`)})]})}
function L({board:e,backlog:n}){let{waiting:r,oldest_since:i}=n.total
,[a]=A(n)[0]??[]
,o=c.value.unit?void 0:e.unattended
;return y(h,{children:[y(R,{name:x(`backlog.title`),value:`${r}${n.partial?`+`:``}`,more:o===void 0?``:x(`backlog.team`,{count:o,share:j(e)})}),y(R,{name:x(`backlog.oldest`),value:i?g(u(i)):`–`,more:a?t(a):x(`tile.nobody`)})]})}
function R({name:e,value:t,more:n,heat:r=``}){return y(`div`,{class:`tile ${r}`,children:[y(`dt`,{children:e}),y(`dd`,{class:`figure`,children:t}),y(`dd`,{children:n})]})}
function z(e,t){let n=m.value
;if(!t||!n)return e;let r=new Set(n.queues.filter(e=>e.unit===t).map(({queue:e})=>e))
,i=new Set(n.services.filter(e=>e.unit===t).map(({service:e})=>e))
,a=({service:e})=>i.has(e)
;return{...e,queues:e.queues.filter(({queue:e})=>r.has(e)),agents:e.agents.filter(({agent:e})=>o(e)?.units.includes(t)),waiting:e.waiting.filter(a),open:e.open.filter(a),today:e.today&&{...e.today,queues:e.today.queues.filter(({queue:e})=>r.has(e))}}}
export{A as a,w as c,S as d,x as f,P as i,C as l,I as n,j as o,F as r,k as s,z as t,T as u};