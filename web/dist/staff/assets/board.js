import{Br as e,Fr as t,Ir as n,Mn as r,Nn as i,Rr as a,Tn as o,Zr as s,ct as c,g as l,jn as u,m as d,ot as f,p,qr as m,v as h,w as g,zn as _}from"./shared.js";var v=n({title:`Monitor`,"filter.unit":`Unit`,"filter.units":`All units`,"filter.limit":`Target wait time`,"filter.limitIs":`Target {time}`,"wall.open":`Wallboard`,"board.waits":`Loading…`,"board.partial":`Part of the cluster is not responding. Some queues, agents and conversations are missing until it recovers.`,"board.old":`This server version does not support the monitor. Ask your administrator to upgrade it.`,"tile.line":`In queue`,"tile.hourAgo":`{count} an hour ago`,"tile.longest":`Longest wait`,"tile.nobody":`No customers waiting`,"tile.where":`{queue}, target {time}`,"tile.room":`Available agents`,"tile.signedIn":`of {count} signed in`,"inbox.title":`Inbox`,"inbox.channel":`Channel`,"inbox.open":`Open`,"inbox.unattended":`Unattended`,"inbox.inTime":`Replies in time today`,"inbox.tile":`Inbox: unattended`,"inbox.today":`In time today: {share}`,"tile.followUps":`Needs follow-up`,"tile.allUnits":`in all your queues`,"tile.open":`Active conversations`,"tile.more":`capacity for {count} more`,"queues.title":`Queues`,"queues.order":`longest wait first`,"queues.none":`There are no queues that you can see.`,"queues.name":`Queue`,"queues.line":`In queue`,"queues.longest":`Longest`,"queues.hour":`Last hour`,"queues.hourIs":`Peak queue length in the last hour: {most}`,"queues.room":`Available`,"queues.staffed":`Signed in`,"queues.show":`Show conversations in {queue}`,"people.with":`With {agent}`,"act.hand":`Transfer`,"act.take":`Take over`,"act.taking":`Assigning to you…`,"act.close":`End chat`,"agents.title":`Agents`,"agents.signedIn":`{count} signed in`,"agents.find":`Find by name, queue or skill`,"agents.look":`Needs attention`,"agents.room":`Available`,"agents.full":`At capacity`,"agents.away":`Unavailable`,"agents.none":`No agents are signed in.`,"agents.load":`{busy} of {capacity}`,"agents.lost":`signed out with {count} open`,"agents.follow":`Monitor all conversations of {name}`,"agents.unfollow":`Stop monitoring {name}`,"agents.list":`List`,"agents.listOf":`List the conversations of {name}`,"seats.title":`Monitored conversations`,"seats.of":`All conversations of {name}`,"seats.quiet":`{name} has no active conversations. New ones open here automatically.`,"seats.stop":`Stop`,"seats.clear":{one:`Dismiss {count} ended conversation`,other:`Dismiss {count} ended conversations`},"seat.title":`Conversation with {name}`,"seat.loads":`Loading…`,"seat.leave":`Stop monitoring`,"seat.more":`More`,"seat.part":`Monitoring mode`,"seat.unseen":`Monitor`,"seat.coach":`Coach`,"seat.open":`Barge in`,"seat.yours":`This conversation is assigned to you. Complete it in the inbox.`,"seat.desk":`Open inbox`,"seat.over":`The chat has ended.`,"seat.waits":`Waiting for a reply for {time}`,"write.coach":`Internal note, not visible to {name}`,"write.toCustomer":`Reply to {name}`,"write.toColleagues":`Internal note`,"write.to":`Message type`,"hand.title":`Transfer {name}`,"hand.to":`Queue or agent`,"hand.queue":`Queue`,"hand.colleague":`Agent`,"hand.note":`Transfer note`,"hand.go":`Transfer`,"hand.unknown":`No queue or agent is named “{name}”. Choose from the list.`,"close.title":`End the chat with {name}?`,"close.what":`The customer is notified that the chat has ended. This cannot be undone.`,"dialog.cancel":`Cancel`,"done.handed":`Transferred to {name}.`,"done.closed":`Chat ended.`,"take.comes":`Assigning to you…`,"take.done":`Assigned to you. Reply here or in the inbox.`,"take.late":`The assignment timed out. The conversation keeps its queue position.`,"news.away":`Dismiss`,"status.watch":`Monitoring only`,"status.own":{one:`{count} assigned to you`,other:`{count} assigned to you`},"need.supervisor":`This page requires the supervisor role.`,"need.how":`Sign in as a supervisor or ask an admin for the role. Your conversations are in the inbox.`,"wall.title":`Wallboard`,"wall.everything":`All queues`,"today.title":`Today`,"today.sample":`Sample data`,"today.offered":`Offered`,"today.answered":`Answered`,"today.abandoned":`Abandoned`,"today.level":`Service level`,"today.levelTarget":`Service level, target {target}`,"today.missed":`below target`,"today.asa":`Speed of answer`,"today.queueOffered":`Offered today`,"today.queueLevel":`Service level today`,"queues.estimate":`Est. wait`,"act.routingLong":`Routing details`,"overdue.count":{one:`{count} conversation has missed its reply deadline.`,other:`{count} conversations have missed their reply deadline.`},"overdue.show":`Show`,"agents.actions":`Actions for {name}`,"agents.ready":`Set available`,"agents.not_ready":`Set unavailable`,"agents.noAnswer":`Missed offers`,"done.ready":`{name} is now available.`,"done.not_ready":`{name} is now unavailable.`,conversations:`Open conversations`,"agents.skills":`Skills: {skills}.`,"agents.assigned":`Assigned in the inbox`,"agents.noneAssigned":`Nothing is assigned.`,"agents.counts":`{open} open, {snoozed} snoozed`},{de:()=>t(()=>import(`./watch-de.js`),[],import.meta.url)})
;function y(e){let t=({longest_since:e})=>e?Date.parse(e):1/0
,n=({waiting:e,ready:t})=>e>0&&t===0?0:1
,r=(e,n)=>t(e)===t(n)?0:t(e)-t(n)
;return[...e].sort((e,t)=>r(e,t)||n(e)-n(t)||t.waiting-e.waiting||e.queue.localeCompare(t.queue))}
var b=({state:e,agent:t})=>e===`online`||!!t
;function x(e){let t=new Map([[`look`,[]],[`room`,[]],[`full`,[]],[`away`,[]]])
;for(let n
 of e){let e=C(n)
;e&&t.get(e)?.push(n)
}for(let e
 of t.values())e.sort((e,t)=>e.nick.localeCompare(t.nick));
return t}
var S=({load:e,busy:t})=>e??t
;function C(e){let{state:t,busy:n,capacity:r}=e
;return t===`signed_out`||t===`unknown`?n>0?`look`:null:t===`not_ready`?`away`:S(e)<r?`room`:`full`}
var w=3e4
;function T({today:e},t){let n=p(e?.inbox??[],`in_time`,t)
,r=n+p(e?.inbox??[],`late`,t)
;return r?(n/r).toLocaleString(a.value,{style:`percent`}):`–`}
function E({board:t}){let n=e(()=>Math.floor(f.value/w)).value
,r=s(n)
;document.hidden||(r.current=n);
let i=d(r.current)
,a=[...new Set([...i??[],...t.today?.inbox??[]].map(({channel:e})=>e))].sort()
;return!i||a.length===0?null:o(`section`,{class:`card`,"aria-labelledby":`backlog`,children:[o(`h2`,{id:`backlog`,children:[v(`inbox.title`),` `,g.value.unit&&o(`span`,{children:v(`tile.allUnits`)})]}),o(`table`,{class:`backlog`,children:[o(`thead`,{children:o(`tr`,{children:[o(`th`,{scope:`col`,children:v(`inbox.channel`)}),[`open`,`unattended`,`inTime`].map(e=>o(`th`,{scope:`col`,class:`n`,children:v(`inbox.${e}`)},e))]})}),o(`tbody`,{children:a.map(e=>o(`tr`,{children:[o(`th`,{scope:`row`,children:[o(`span`,{class:`tide`,style:{"--t":0}}),u(e)]}),o(`td`,{class:`n`,children:p(i,`open`,e)}),o(`td`,{class:`n`,children:p(i,`unattended`,e)}),o(`td`,{class:`n`,children:T(t,e)})]},e))})]})]})}
var D=6e4
;function O(e,t,n){let r=Math.floor(n/D)
,i={}
;for(let{queue:n,waiting:a}
of t){let t=Object.entries(e[n]??{}).filter(([e])=>Number(e)>r-60)
;i[n]={...Object.fromEntries(t),[r]:Math.max(a,e[n]?.[r]??0)}
}return i}
function k(e,t,n){let r=Math.floor(n/D)-60+1
;return Array.from({length:60},(n,i)=>e[t]?.[r+i])}
var A=class{constructor(e){this.trend=m({}),this.store=e,this.trend.value=e.get(`trend`)??{}
}
add(e,t){this.trend.value=O(this.trend.peek(),e,t),this.store.set(`trend`,this.trend.value)
}
}
;function j({board:e,trend:t}){let{queues:n,agents:r,open:i,more:a}=e
,s=n.reduce((e,t)=>e+t.waiting,0)
,u=n.filter(e=>e.longest_since).sort((e,t)=>(e.longest_since??``).localeCompare(t.longest_since??``))[0]
,d=h(u?.longest_since)
,p=r.filter(({state:e})=>e===`ready`||e===`not_ready`)
,m=p.filter(e=>e.state===`ready`&&S(e)<e.capacity)
,y=m.reduce((e,t)=>e+t.capacity-S(t),0)
,x=e=>a.agents>0?`${e}+`:e
,C=n.map(({queue:e})=>k(t,e,f.value)[0])
,w=C.every(e=>e!==void 0)?C.reduce((e,t)=>(e??0)+(t??0),0):void 0
;return o(`dl`,{class:`card tiles`,children:[o(M,{name:v(`tile.line`),value:String(s),more:w===void 0?``:v(`tile.hourAgo`,{count:w})}),o(M,{name:v(`tile.longest`),value:u?c(d.seconds):`–`,more:u?v(`tile.where`,{queue:_(u.queue),time:c(l.value)}):v(`tile.nobody`),heat:d.heat}),o(M,{name:v(`tile.room`),value:String(x(m.length)),more:v(`tile.signedIn`,{count:x(p.length)}),heat:s>0&&m.length===0&&a.agents===0?`hot`:``}),o(M,{name:v(`tile.open`),value:String(i.filter(b).length+a.open),more:v(`tile.more`,{count:x(y)})}),e.unattended!==void 0&&o(M,{name:v(`inbox.tile`),value:String(e.unattended),more:g.value.unit?v(`tile.allUnits`):v(`inbox.today`,{share:T(e)})}),!!e.follow_ups&&o(M,{name:v(`tile.followUps`),value:String(e.follow_ups),more:v(`tile.allUnits`)})]})}
function M({name:e,value:t,more:n,heat:r=``}){return o(`div`,{class:`tile ${r}`,children:[o(`dt`,{children:e}),o(`dd`,{class:`figure`,children:t}),o(`dd`,{children:n})]})}
function N(e,t){let n=r.value
;if(!t||!n)return e;let a=new Set(n.queues.filter(e=>e.unit===t).map(({queue:e})=>e))
,o=new Set(n.services.filter(e=>e.unit===t).map(({service:e})=>e))
,s=({service:e})=>o.has(e)
;return{...e,queues:e.queues.filter(({queue:e})=>a.has(e)),agents:e.agents.filter(({agent:e})=>i(e)?.units.includes(t)),waiting:e.waiting.filter(s),open:e.open.filter(s),today:e.today&&{...e.today,queues:e.today.queues.filter(({queue:e})=>a.has(e))}}}
export{E as a,S as c,k as i,y as l,j as n,x as o,A as r,b as s,N as t,v as u};