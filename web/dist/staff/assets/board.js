import{K as e,Mr as t,Or as n,W as r,_r as i,b as a,bn as o,g as s,gr as c,hn as l,ln as u,m as d,mn as f,p,v as m,xr as h,yr as g}from"./shared.js";var _=i({title:`Monitor`,"filter.unit":`Unit`,"filter.units":`All units`,"filter.limit":`Target wait time`,"filter.limitIs":`Target {time}`,"wall.open":`Wallboard`,"board.waits":`Loading…`,"board.partial":`Part of the cluster is not responding. Some queues, agents and conversations are missing until it recovers.`,"board.old":`This server version does not support the monitor. Ask your administrator to upgrade it.`,"tile.line":`In queue`,"tile.hourAgo":`{count} an hour ago`,"tile.longest":`Longest wait`,"tile.nobody":`No customers waiting`,"tile.where":`{queue}, target {time}`,"tile.room":`Available agents`,"tile.signedIn":`of {count} signed in`,"inbox.title":`Inbox`,"inbox.channel":`Channel`,"inbox.open":`Open`,"inbox.unattended":`Unattended`,"inbox.inTime":`Replies in time today`,"inbox.tile":`Inbox: unattended`,"inbox.today":`In time today: {share}`,"tile.followUps":`Needs follow-up`,"tile.allUnits":`in all your queues`,"tile.open":`Active conversations`,"tile.more":`capacity for {count} more`,"queues.title":`Queues`,"queues.order":`longest wait first`,"queues.none":`There are no queues that you can see.`,"queues.name":`Queue`,"queues.line":`In queue`,"queues.longest":`Longest`,"queues.hour":`Last hour`,"queues.hourIs":`Peak queue length in the last hour: {most}`,"queues.room":`Available`,"queues.staffed":`Signed in`,"queues.show":`Show conversations in {queue}`,"people.with":`With {agent}`,"act.hand":`Transfer`,"act.take":`Take over`,"act.taking":`Assigning to you…`,"act.close":`End chat`,"agents.title":`Agents`,"agents.signedIn":`{count} signed in`,"agents.look":`Needs attention`,"agents.room":`Available`,"agents.full":`At capacity`,"agents.away":`Unavailable`,"agents.none":`No agents are signed in.`,"agents.load":`{busy} of {capacity}`,"agents.lost":`signed out with {count} open`,"agents.follow":`Monitor all conversations of {name}`,"agents.unfollow":`Stop monitoring {name}`,"agents.list":`List`,"agents.listOf":`List the conversations of {name}`,"seats.title":`Monitored conversations`,"seats.of":`All conversations of {name}`,"seats.quiet":`{name} has no active conversations. New ones open here automatically.`,"seats.stop":`Stop`,"seats.clear":{one:`Dismiss {count} ended conversation`,other:`Dismiss {count} ended conversations`},"seat.title":`Conversation with {name}`,"seat.loads":`Loading…`,"seat.leave":`Stop monitoring`,"seat.more":`More`,"seat.part":`Monitoring mode`,"seat.unseen":`Monitor`,"seat.coach":`Coach`,"seat.open":`Barge in`,"seat.yours":`This conversation is assigned to you. Complete it in the inbox.`,"seat.desk":`Open inbox`,"seat.over":`The chat has ended.`,"seat.waits":`Waiting for a reply for {time}`,"write.coach":`Internal note, not visible to {name}`,"write.toCustomer":`Reply to {name}`,"write.toColleagues":`Internal note`,"write.to":`Message type`,"hand.title":`Transfer {name}`,"hand.to":`Queue or agent`,"hand.queue":`Queue`,"hand.colleague":`Agent`,"hand.note":`Transfer note`,"hand.go":`Transfer`,"hand.unknown":`No queue or agent is named “{name}”. Choose from the list.`,"close.title":`End the chat with {name}?`,"close.what":`The customer is notified that the chat has ended. This cannot be undone.`,"dialog.cancel":`Cancel`,"done.handed":`Transferred to {name}.`,"done.closed":`Chat ended.`,"take.comes":`Assigning to you…`,"take.done":`Assigned to you. Reply here or in the inbox.`,"take.late":`The assignment timed out. The conversation keeps its queue position.`,"news.away":`Dismiss`,"status.watch":`Monitoring only`,"status.own":{one:`{count} assigned to you`,other:`{count} assigned to you`},"need.supervisor":`This page requires the supervisor role.`,"need.how":`Sign in as a supervisor or ask an admin for the role. Your conversations are in the inbox.`,"wall.title":`Wallboard`,"wall.everything":`All queues`,"today.title":`Today`,"today.sample":`Sample data`,"today.offered":`Offered`,"today.answered":`Answered`,"today.abandoned":`Abandoned`,"today.level":`Service level`,"today.levelTarget":`Service level, target {target}`,"today.missed":`below target`,"today.asa":`Speed of answer`,"today.queueOffered":`Offered today`,"today.queueLevel":`Service level today`,"queues.estimate":`Est. wait`,"act.routingLong":`Routing details`,"overdue.count":{one:`{count} conversation has missed its reply deadline.`,other:`{count} conversations have missed their reply deadline.`},"overdue.show":`Show`,"agents.actions":`Actions for {name}`,"agents.ready":`Set available`,"agents.not_ready":`Set unavailable`,"agents.noAnswer":`Missed offers`,"done.ready":`{name} is now available.`,"done.not_ready":`{name} is now unavailable.`,conversations:`Open conversations`,"agents.skills":`Skills: {skills}.`,"agents.assigned":`Assigned in the inbox`,"agents.noneAssigned":`Nothing is assigned.`,"agents.counts":`{open} open, {snoozed} snoozed`},{de:()=>c(()=>import(`./watch-de.js`),[],import.meta.url)})
;function v(e){let t=({longest_since:e})=>e?Date.parse(e):1/0
,n=({waiting:e,ready:t})=>e>0&&t===0?0:1
,r=(e,n)=>t(e)===t(n)?0:t(e)-t(n)
;return[...e].sort((e,t)=>r(e,t)||n(e)-n(t)||t.waiting-e.waiting||e.queue.localeCompare(t.queue))}
var y=({state:e,agent:t})=>e===`online`||!!t
;function b(e){let t=new Map([[`look`,[]],[`room`,[]],[`full`,[]],[`away`,[]]])
;for(let n
 of e){let e=S(n)
;e&&t.get(e)?.push(n)
}for(let e
 of t.values())e.sort((e,t)=>e.nick.localeCompare(t.nick));
return t}
var x=({load:e,busy:t})=>e??t
;function S(e){let{state:t,busy:n,capacity:r}=e
;return t===`signed_out`||t===`unknown`?n>0?`look`:null:t===`not_ready`?`away`:x(e)<r?`room`:`full`}
var C=3e4
;function w({today:e},t){let n=p(e?.inbox??[],`in_time`,t)
,r=n+p(e?.inbox??[],`late`,t)
;return r?(n/r).toLocaleString(g.value,{style:`percent`}):`–`}
function T({board:e}){let n=h(()=>Math.floor(r.value/C)).value
,i=t(n)
;document.hidden||(i.current=n);
let o=d(i.current)
,s=[...new Set([...o??[],...e.today?.inbox??[]].map(({channel:e})=>e))].sort()
;return!o||s.length===0?null:u(`section`,{class:`card`,"aria-labelledby":`backlog`,children:[u(`h2`,{id:`backlog`,children:[_(`inbox.title`),` `,a.value.unit&&u(`span`,{children:_(`tile.allUnits`)})]}),u(`table`,{class:`backlog`,children:[u(`thead`,{children:u(`tr`,{children:[u(`th`,{scope:`col`,children:_(`inbox.channel`)}),[`open`,`unattended`,`inTime`].map(e=>u(`th`,{scope:`col`,class:`n`,children:_(`inbox.${e}`)},e))]})}),u(`tbody`,{children:s.map(t=>u(`tr`,{children:[u(`th`,{scope:`row`,children:[u(`span`,{class:`tide`,style:{"--t":0}}),f(t)]}),u(`td`,{class:`n`,children:p(o,`open`,t)}),u(`td`,{class:`n`,children:p(o,`unattended`,t)}),u(`td`,{class:`n`,children:w(e,t)})]},t))})]})]})}
var E=6e4
;function D(e,t,n){let r=Math.floor(n/E)
,i={}
;for(let{queue:n,waiting:a}
of t){let t=Object.entries(e[n]??{}).filter(([e])=>Number(e)>r-60)
;i[n]={...Object.fromEntries(t),[r]:Math.max(a,e[n]?.[r]??0)}
}return i}
function O(e,t,n){let r=Math.floor(n/E)-60+1
;return Array.from({length:60},(n,i)=>e[t]?.[r+i])}
var k=class{constructor(e){this.trend=n({}),this.store=e,this.trend.value=e.get(`trend`)??{}
}
add(e,t){this.trend.value=D(this.trend.peek(),e,t),this.store.set(`trend`,this.trend.value)
}
}
;function A({board:t,trend:n}){let{queues:i,agents:c,open:l,more:d}=t
,f=i.reduce((e,t)=>e+t.waiting,0)
,p=i.filter(e=>e.longest_since).sort((e,t)=>(e.longest_since??``).localeCompare(t.longest_since??``))[0]
,h=m(p?.longest_since)
,g=c.filter(({state:e})=>e===`ready`||e===`not_ready`)
,v=g.filter(e=>e.state===`ready`&&x(e)<e.capacity)
,b=v.reduce((e,t)=>e+t.capacity-x(t),0)
,S=i.map(({queue:e})=>O(n,e,r.value)[0])
,C=S.every(e=>e!==void 0)?S.reduce((e,t)=>(e??0)+(t??0),0):void 0
;return u(`dl`,{class:`card tiles`,children:[u(j,{name:_(`tile.line`),value:String(f),more:C===void 0?``:_(`tile.hourAgo`,{count:C})}),u(j,{name:_(`tile.longest`),value:p?e(h.seconds):`–`,more:p?_(`tile.where`,{queue:o(p.queue),time:e(s.value)}):_(`tile.nobody`),heat:h.heat}),u(j,{name:_(`tile.room`),value:String(v.length),more:_(`tile.signedIn`,{count:g.length}),heat:f>0&&v.length===0?`hot`:``}),u(j,{name:_(`tile.open`),value:String(l.filter(y).length+d.open),more:_(`tile.more`,{count:b})}),t.unattended!==void 0&&u(j,{name:_(`inbox.tile`),value:String(t.unattended),more:a.value.unit?_(`tile.allUnits`):_(`inbox.today`,{share:w(t)})}),!!t.follow_ups&&u(j,{name:_(`tile.followUps`),value:String(t.follow_ups),more:_(`tile.allUnits`)})]})}
function j({name:e,value:t,more:n,heat:r=``}){return u(`div`,{class:`tile ${r}`,children:[u(`dt`,{children:e}),u(`dd`,{class:`figure`,children:t}),u(`dd`,{children:n})]})}
function M(e,t){let n=l.value
;if(!t||!n)return e;let r=new Set(n.queues.filter(e=>e.unit===t).map(({queue:e})=>e))
,i=new Set(n.services.filter(e=>e.unit===t).map(({service:e})=>e))
,a=new Set(n.agents.filter(({units:e})=>e.includes(t)).map(({agent:e})=>e))
,o=({service:e})=>i.has(e)
;return{...e,queues:e.queues.filter(({queue:e})=>r.has(e)),agents:e.agents.filter(({agent:e})=>a.has(e)),waiting:e.waiting.filter(o),open:e.open.filter(o),today:e.today&&{...e.today,queues:e.today.queues.filter(({queue:e})=>r.has(e))}}}
export{T as a,x as c,O as i,v as l,A as n,b as o,k as r,y as s,M as t,_ as u};