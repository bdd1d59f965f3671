const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./charts-Backlog.js`,`./shared.js`,`./shared.css`,`./Chart.js`,`./scales.js`,`./charts-Breakdown.js`,`./charts-HeatMap.js`,`./charts-Trends.js`,`./parts-Unanswered.js`,`./Unanswered.css`,`./parts-Comments.js`,`./Comments.css`]))=>i.map(i=>d[i])
;import{Ar as e,Bn as t,C as n,Cn as r,Dr as i,En as a,F as o,Gn as s,Gr as c,Hn as l,Ht as u,J as d,Jn as f,L as p,Mn as m,Nn as h,On as g,Or as _,Pn as ee,R as v,S as y,Tt as b,Ut as te,Wr as x,X as S,Xr as C,Z as ne,Zn as re,_r as ie,br as ae,ci as oe,d as se,di as w,ft as ce,g as le,jr as T,li as ue,lt as E,mt as de,nr as D,nt as et,oi as tt,pt as nt,qr as rt,ri as it,rr as at,st as ot,u as st,ui as ct,xr as O,yr as lt,zn as ut}from"./shared.js";var dt=E(async()=>(await x(async()=>{let{Backlog:e}=await import(`./charts-Backlog.js`)
;return{Backlog:e}},__vite__mapDeps([0,1,2,3,4]),import.meta.url)).Backlog)
,k=E(async()=>(await x(async()=>{let{Breakdown:e}=await import(`./charts-Breakdown.js`)
;return{Breakdown:e}},__vite__mapDeps([5,3,1,2,4]),import.meta.url)).Breakdown)
,en=E(async()=>(await x(async()=>{let{HeatMap:e}=await import(`./charts-HeatMap.js`)
;return{HeatMap:e}},__vite__mapDeps([6,1,2,4]),import.meta.url)).HeatMap)
,tn=E(async()=>(await x(async()=>{let{Trend:e}=await import(`./charts-Trends.js`)
;return{Trend:e}},__vite__mapDeps([7,1,2,3,4]),import.meta.url)).Trend)
,nn=E(async()=>(await x(async()=>{let{Volume:e}=await import(`./charts-Trends.js`)
;return{Volume:e}},__vite__mapDeps([7,1,2,3,4]),import.meta.url)).Volume)
,rn={title:`Reports`,sample:`Sample data`,"tab.overview":`Overview`,"tab.queues":`Queues`,"tab.agents":`Agents`,"tab.own":`My figures`,"tab.bots":`Bots`,"tab.channels":`Channels`,"tab.satisfaction":`Satisfaction`,"tab.tags":`Tags`,filters:`Filters`,"filters.clear":`Clear filters`,range:`Period`,"range.today":`Today`,"range.yesterday":`Yesterday`,"range.7d":`Last 7 days`,"range.30d":`Last 30 days`,"range.90d":`Last 90 days`,"range.week":`This week`,"range.last_week":`Last week`,"range.month":`This month`,"range.last_month":`Last month`,"range.year":`This year`,"range.custom":`Custom period`,"range.from":`First day`,"range.to":`Last day`,zone:`Time zone`,time:`Time basis`,"time.clock":`Clock time`,"time.business":`Business hours`,step:`Interval`,"step.15m":`By 15 minutes`,"step.hour":`By hour`,"step.day":`By day`,"step.week":`By week`,"step.month":`By month`,threshold:`Service level threshold`,"threshold.configured":`Configured threshold`,"threshold.within":`Answered within {time}`,by:`Group by`,"one.unit":`Unit`,"one.service":`Service`,"one.queue":`Queue`,"one.channel":`Channel`,"one.agent":`Agent`,"one.bot":`Bot`,"one.tag":`Tag`,"one.missed_deadline":`Missed deadline`,"all.unit":`All units`,"all.service":`All services`,"all.queue":`All queues`,"all.channel":`All channels`,"all.agent":`All agents`,"all.bot":`All bots`,"all.tag":`All tags`,"all.missed_deadline":`All deadlines`,"name.web":`Web chat`,"name.none":`None`,"name.other":`Other`,"name.first":`First reply`,"name.next":`Next reply`,"name.idle":`Inactivity`,"name.no_answer":`Missed offers`,"name.external_work":`Work in another system`,"period.compared":`{period}, compared with {previous}.`,"period.asOf":`Data as of {time}.`,"period.provisional":`The last 15 minutes are provisional.`,"change.up":`up`,"change.down":`down`,"change.better":`better`,"change.worse":`worse`,"change.same":`No change`,"change.points":`{amount} pts`,"change.from":`from {value}`,"change.none":`No earlier figure`,target:`Target`,"target.is":`Target {target}`,"target.within":`{target} in {time}`,"target.below":`Below the {target} target`,"target.missed":`below target`,"chart.table":`Table`,"chart.image":`Chart: {title}. The Table button shows its figures.`,"chart.provisional":`provisional`,"chart.metric":`Metric of the trend`,"chart.trend":`Trend`,"chart.previous":`Previous period`,"chart.volume":`Queue volume`,"chart.bots":`Bot outcomes`,"chart.time":`Agent time`,"chart.cumulative":`Cumulative share`,"comments.title":`Survey comments`,"comments.score":`Score {score}`,"comments.loading":`Loading comments…`,"comments.none":`No comments in these ratings.`,"comments.read":{one:`From the newest rating`,other:`From the newest {count} ratings`},"comments.more":`Read older ratings`,"heat.title":`By weekday and hour`,"heat.metric":`Metric of the heat map`,"heat.day":`Day`,"heat.peak":`Highest: {value}, {day} {hour}`,"heat.low":`Lowest: {value}, {day} {hour}`,"part.wait_histogram":`Wait`,"part.dispositions":`Outcome`,"part.survey_scores":`Score`,"part.action_outcomes":`Outcome`,"name.action.ok":`Done`,"name.action.refused":`Failed or rejected`,"name.action.declined":`Declined`,"name.action.expired":`Expired`,"name.action.unknown":`Unclear, passed to a person`,"part.bot_lookups":`Outcome`,"name.lookup.offered":`Articles offered`,"name.lookup.answered":`Answer generated`,"name.lookup.fallback":`Model failed, articles offered`,"name.lookup.helpful":`Helped`,"name.lookup.not_found":`Nothing found`,"name.lookup.declined":`Model declined`,"name.lookup.rejected":`Did not help`,"unanswered.title":`Unanswered questions`,"unanswered.note":`The latest 200, filtered only by unit, service and channel`,"unanswered.none":`There are none in this period.`,"unanswered.near":`Nearest article: {title}`,"unanswered.far":`No similar article`,"unanswered.open":`Open the conversation`,"unanswered.improve":`Add to this article`,"unanswered.write":`Write an article`,"unanswered.download":`Download questions`,"bots.all":`Includes conversations that are still open.`,"bots.closed":`Containment and handovers below cover closed conversations only ({closed}). Handovers that are still open are missing, so containment is too high until they close.`,"name.result.solved":`Solved`,"name.result.agent":`Handed over by the bot`,"name.result.handed_over":`Handed over after silence`,"part.bot_results":`Result`,"part.not_ready_reasons":`Reason`,"table.total":`Total`,"table.more":`Show more ({count} remaining)`,"table.count":`Count`,"table.duration":`Time`,"table.share":`Share`,"table.noDispositions":`An outcome counts as Other unless its service lists it. An admin can add the codes in the console, in the service’s Outcomes setting.`,"table.empty":`Nothing was recorded in this period.`,"table.queues":`Queue performance`,"table.agents":`Agent performance`,"table.time":`Time by state`,"table.bots":`Bot performance`,"table.channels":`Channel performance`,"table.satisfaction":`Satisfaction in detail`,"table.tags":`Closed conversations`,"table.overlap":`A conversation counts in every row that applies, so rows can add up to more than the total.`,"table.remainder.queue":`No queue`,"table.remainder.agent":`Unassigned or bot`,"table.without.tag":`Conversations without a tag count in the tiles, but not in this table.`,"table.tagged":`Tagged conversations`,"table.noTime":`Agent time belongs to no service, queue or channel. Clear those filters to see it.`,download:`Download`,"download.report":`This report`,"download.table":`{dimension} table`,"download.series":`Over time`,"download.datasets":`Raw data for this period and unit`,"download.conversations":`Conversations`,"download.participants":`Participants`,"download.intervals":`Quarter-hour intervals`,"download.chat_session_fact":`Info Mart chat sessions`,"download.busy":`Preparing the file…`,"download.failed":`The download failed. {reason}`,loading:`Loading the report…`,retrying:`The server cannot provide the report right now. This page keeps trying.`,backfilling:`Earlier conversations are still being added, newest first, so figures may be too low. This page refreshes automatically.`,delayed:`Figures are delayed: nothing after {time} is included. If this continues, tell your administrator.`,"empty.title":`No activity in this period`,"empty.text":`Choose a longer period or fewer filters. New conversations appear within a few minutes.`,"empty.bots":`No customer wrote to a bot. Choose a longer period or fewer filters.`,"level.title":`Reports are not enabled yet`,"level.text":`Ask an administrator to add a [reports] section to the configuration once all nodes are upgraded. Earlier conversations are then included automatically.`,"error.title":`This report cannot be shown`,"error.reset":`Open the default report`,"error.dates":`The link has an invalid date. Choose a period above.`,"error.reversed":`The last day is before the first day. Change one of the dates.`,"error.long":`A report covers at most {count} days. Choose a shorter period.`,"error.zone":`The link has an unknown time zone. Choose a time zone above.`,"error.forbidden":`You do not have access to these figures. Supervisors see their units, and agents see their own work.`,"error.query":`Choose a shorter period or fewer filters. The server reported: {detail}`,uncounted:`Received, Resolved and First reply omit conversations from before storage level 6. To add those that were not erased, an administrator raises the level and runs “holdfast statistics rebuild”.`,"chart.received":`Received and resolved`,"table.chats":`Live chats`,"table.traffic":`Messages and queues`,"backlog.ages":`Backlog by age`,"backlog.places":`Where customers wait`,"backlog.now":`Now, whatever the period`,"backlog.place":`List`,"backlog.queued":`In a queue`,"backlog.inbox":`In the inbox`,"backlog.snoozed":`Snoozed`,"backlog.follow_up":`Follow-up`,"backlog.oldest":`Oldest wait: {time}`,"backlog.partial":`The backlog is incomplete, because a list is too long to count or a node does not respond.`,"defined.backlog":`Customers who wait for an answer now: in a queue, in the inbox, snoozed or as a follow-up.`,"defined.oldest_wait":`The longest wait in the backlog, in clock time.`,"metric.received":`Received`,"metric.resolved":`Resolved`,"metric.first_reply_time":`First reply`,"metric.backlog":`Backlog now`,"metric.oldest_wait":`Oldest wait`,"table.inbox":`Inbox`,"metric.inbox_replies":`Replies`,"metric.replies_in_time":`Replies in time`,"metric.inbox_late":`Missed targets`,"metric.inbox_reply_time":`Reply time`,"metric.started":`Conversations`,"metric.closed":`Closed`,"metric.follow_ups":`Needed follow-up`,"metric.turned_away":`Turned away`,"metric.offered":`Offered`,"metric.answered":`Answered`,"metric.abandoned":`Abandoned`,"metric.timed_out":`Timed out`,"metric.flow_out":`Flow-out`,"metric.service_level":`Service level`,"metric.abandon_rate":`Abandon rate`,"metric.asa":`Speed of answer`,"metric.average_wait":`Average wait`,"metric.longest_wait":`Longest wait`,"metric.time_to_abandon":`Time to abandon`,"metric.first_response_time":`First response`,"metric.agent_first_response_time":`Response after accepting`,"metric.response_time":`Response time`,"metric.resolution_time":`Resolution time`,"metric.missed_deadlines":`Missed deadlines`,"metric.handled":`Handled`,"metric.aht":`Handle time`,"metric.wrap_up_time":`Wrap-up`,"metric.offers_missed":`Offers missed`,"metric.acceptance_rate":`Acceptance rate`,"metric.transfer_rate":`Transfer rate`,"metric.signed_in_time":`Signed in`,"metric.busy_time":`Busy`,"metric.available_time":`Available`,"metric.not_ready_time":`Unavailable`,"metric.occupancy":`Occupancy`,"metric.concurrency":`Concurrency`,"metric.capacity_utilization":`Capacity used`,"metric.bot_conversations":`Bot conversations`,"metric.bot_contained":`Contained`,"metric.bot_handovers":`Handed over`,"metric.bot_containment":`Containment`,"metric.bot_messages":`Bot messages`,"metric.customer_messages":`Customer messages`,"metric.agent_messages":`Agent messages`,"metric.csat":`Satisfaction`,"metric.mean_score":`Mean score`,"metric.survey_answers":`Ratings`,"metric.survey_satisfied":`Satisfied`,"metric.survey_response_rate":`Response rate`,"metric.wait_histogram":`Wait before answer`,"metric.dispositions":`Outcomes`,"metric.survey_scores":`Scores`,"metric.action_outcomes":`Actions by outcome`,"metric.bot_lookups":`Article lookups`,"metric.bot_results":`Bot results`,"metric.not_ready_reasons":`Unavailable by reason`}
,A=c(rn,{de:()=>x(()=>import(`./reports-de.js`),[],import.meta.url)})
,an=e=>e in rn
,on=Object.keys(rn).flatMap(e=>e.match(/^metric\.(.*)/)?.[1]??[])
,sn=c(Object.fromEntries(on.map(e=>[e,``])),{de:()=>x(()=>import(`./reports-definitions-de.js`),[],import.meta.url)})
,cn=6e4
,j=36e5
,ln=new Map
;function un(e,t){let n=`${rt.value} ${JSON.stringify(t)}`
;return ln.has(n)||ln.set(n,new e(rt.value,t)),ln.get(n)}
var M=(e,t,n={})=>un(Intl.NumberFormat,{minimumFractionDigits:t,maximumFractionDigits:t,...n}).format(e)
;function N(e,t){return e===null?`–`:t===`duration`?et(e/1e3):t===`ratio`?M(e,1,{style:`percent`}):M(e,t===`count`?0:2)}
function dn(t,n){if(n===`ratio`)return M(t,0,{style:`percent`});if(n===`duration`&&t>=cn){let[n,r]=t>=j?[`hours`,j]:[`minutes`,cn]
;return e(`wait.${n}`,{count:M(t/r,0,{maximumFractionDigits:+(t<10*r)})})}return n===`duration`?N(t,n):M(t,0,t<1e4?{}:{notation:`compact`})}
function er(e,t,n){if(e===null||t===null)return null;let r=n===`count`||n===`duration`
,i=e-t
;if(r&&t===0&&i!==0)return null;let a=e=>r?N(e&&e/t,`ratio`):n===`ratio`?M(e*100,1):M(e,2)
,o=a(Math.abs(i))
;return{direction:o===a(0)||N(e,n)===N(t,n)?`same`:i>0?`up`:`down`,amount:o,isPoints:n===`ratio`}}
var P=(e,t)=>un(Intl.DateTimeFormat,{timeZone:e,...t})
,F={day:`numeric`,month:`short`}
;function tr({from:e,to:t},n){return(e.includes(`T`)?P(n,{...F,...T}):P(`UTC`,{...F,year:`numeric`})).formatRange(new Date(e),new Date(t))}
var nr=(e,t)=>P(t,{...F,...T}).format(e)
;function rr(e,t,n,r){if(n===`month`)return P(r,{month:`long`,year:`numeric`}).format(e);if(n===`week`)return P(r,F).formatRange(e,t-1);let i=n===`day`?{}:{...T,timeZoneName:`shortOffset`}
;return P(r,{weekday:`short`,...F,...i}).format(e)}
var ir=e=>P(`UTC`,T).format(e*j)
;function ar(e){let t=P(`UTC`,{hour:`numeric`})
;return t.resolvedOptions().hour12?t.format(e*j):String(e).padStart(2,`0`)}
function or(e,t,n,r){if(t===`month`)return P(n,{month:`short`,year:`numeric`}).format(e);let i=t===`hour`||t===`15m`?P(n,T).format(e):``
;return i&&(r||i!==ir(0))?i:P(n,F).format(e)}
var sr=e=>P(`UTC`,{weekday:`short`}).format(Date.UTC(2024,0,e))
,cr=[`received`,`resolved`,`first_reply_time`]
,lr=[`started`,`closed`,`classified`]
,ur=e=>e===`backlog`||e===`oldest_wait`
,dr=e=>[...e,...e.some(e=>cr.includes(e))?lr:[]].filter(e=>!ur(e))
;function ei({metrics:e}){let t=e.classified
;return t!=null&&t<(e.started??0)+(e.closed??0)}
var ti=e=>ei(e)&&!e.metrics.classified
,I=e=>e===`agent`||e===`queue`
,ni=(e,t,{rows:n})=>Math.max(0,(t.metrics[e]??0)-n.reduce((t,n)=>t+(n.metrics[e]??0),0))
;function ri(e,t,n){let r=(e,t)=>{let r=t?.oldest_since?Math.max(0,n-Date.parse(t.oldest_since)):null
;return{...e,metrics:{...e.metrics,backlog:t?.waiting??0,oldest_wait:r}}}
,[i,a]=[new Map(Object.entries(t.rows)),new Set(e.rows.map(({id:e})=>e))]
,o=[...i.keys()].filter(e=>!a.has(e)).map(e=>({id:e,metrics:{},breakdowns:{}}))
,s=[...e.rows,...o].map(e=>r(e,i.get(e.id??``)))
;return{...e,total:r(e.total,t.total),rows:s}}
var ii=6e4
,L=864e5
,R=e=>new Date(`${e}T00:00:00Z`)
,z=e=>new Date(e).toISOString().slice(0,10)
,ai=e=>/^[12]\d{3}-\d\d-\d\d$/.test(e)&&!Number.isNaN(+R(e))&&z(+R(e))===e
,B=(e,t)=>z(+R(e)+t*L)
,V=(e,t)=>(+R(t)-R(e))/L+1
,oi=e=>B(e,-((R(e).getUTCDay()+6)%7))
;function H(e,t=0){let n=R(e)
;return z(Date.UTC(n.getUTCFullYear(),n.getUTCMonth()+t,1))}
var si=e=>B(H(e,1),-1)
,ci=new Map
;function li(e){let t=`numeric`
,n={year:t,month:t,day:t,hour:t,minute:t}
,r=ci.get(e)??new Intl.DateTimeFormat(`en-US`,{timeZone:e,hourCycle:`h23`,...n})
;return ci.set(e,r),r}
function ui(e){try{return li(e),/^[a-z]/i.test(e)}catch{return!1}}
function di(e,t){let n=li(t).formatToParts(e)
,r=e=>Number(n.find(({type:t})=>t===e)?.value)
;return Date.UTC(r(`year`),r(`month`)-1,r(`day`),r(`hour`),r(`minute`))}
function ea(e,t){let n=di(e,t)
;return{date:z(n),minutes:n%L/ii}}
function ta(e,t,n){let r=+R(e)+t*ii
,i=e=>r-(di(e,n)-e)
,a=i(r-L)
;return[a,i(r+L)].find(e=>di(e,n)===r)??a}
var na=e=>`${new Date(e).toISOString().slice(0,19)}Z`
,ra=1100
,U=e=>t=>({from:B(t,1-e),to:t,back:{days:e}})
,ia={today:U(1),yesterday:e=>U(1)(B(e,-1)),"7d":U(7),"30d":U(30),"90d":U(90),week:e=>({from:oi(e),to:e,back:{days:7}}),last_week:e=>U(7)(B(oi(e),-1)),month:e=>({from:H(e),to:e,back:{months:1}}),last_month:e=>sa(H(e,-1),B(H(e),-1)),year:e=>({from:`${e.slice(0,4)}-01-01`,to:e,back:{months:12}})}
,aa=Object.keys(ia)
,oa=(e,t)=>ia[e](t)
;function sa(e,t){let n=V(e,t)
;return{from:e,to:t,back:e===H(e)&&t===si(t)?{months:Math.round(n/30.44)}:{days:n}}}
function ca(e,t){return`days`in t?B(e,-t.days):B(H(e,-t.months),Number(e.slice(8))-1)}
function la({from:e,to:t,back:n},r,i){let{date:a,minutes:o}=ea(r,i)
;if(a<e)return null;let s={from:ca(e,n),to:B(e,-1)}
,c=ca(a,n)
;if(a>t||c>s.to)return s;let l=ta(c,Math.max(15,Math.round(o/15)*15),i)
;return{from:na(ta(s.from,0,i)),to:na(l)}}
var ua=[`15m`,`hour`,`day`,`week`,`month`]
,da={"15m":[1,0,2],hour:[1,2,14],day:[2,92,366],week:[8,366,ra],month:[32,ra,ra]}
;function eo({from:e,to:t}){let n=V(e,t)
;return ua.filter(e=>n>=da[e][0]&&n<=da[e][2])}
var to=({from:e,to:t})=>ua.find(n=>V(e,t)<=da[n][1])??`month`
,no=9e5
,ro=(e,t,n)=>e<=n&&t>n-no
,io=[`unit`,`service`,`queue`,`channel`,`agent`,`bot`,`tag`,`missed_deadline`]
,W=[`unit`,`service`,`queue`,`channel`]
,ao=[`received`,`resolved`,`first_reply_time`,`replies_in_time`,`backlog`,`csat`]
,oo=[`received`,`resolved`,`first_reply_time`,`replies_in_time`,`backlog`,`oldest_wait`,`csat`]
,so=[`first_reply_time`,`replies_in_time`,`csat`,`received`,`resolved`]
,co={title:`chart.received`,bars:[`received`],line:`resolved`}
,lo={title:`table.channels`,columns:oo,bars:!0}
,G={title:`table.inbox`,columns:[`inbox_replies`,`replies_in_time`,`inbox_late`,`inbox_reply_time`]}
,uo={overview:{filters:W,groups:[`channel`],activity:[`started`,`closed`,`received`,`offered`,`inbox_replies`,`inbox_late`,`backlog`],tiles:ao,volume:co,trends:so,heatMap:[`received`,`first_reply_time`],tables:[lo],breakdowns:[`action_outcomes`]},queues:{filters:W,groups:[`queue`,`service`],activity:[`offered`,`answered`,`abandoned`,`turned_away`,`handled`,`inbox_replies`,`inbox_late`],tiles:[`offered`,`answered`,`service_level`,`asa`,`longest_wait`,`abandon_rate`],volume:{title:`chart.volume`,bars:[`answered`,`timed_out`,`abandoned`],more:[`offered`]},trends:[`service_level`,`offered`,`asa`,`longest_wait`,`abandon_rate`,`time_to_abandon`,`first_response_time`],heatMap:[`offered`,`service_level`,`asa`,`abandoned`],tables:[{title:`table.queues`,columns:[`offered`,`answered`,`abandoned`,`timed_out`,`flow_out`,`turned_away`,`follow_ups`,`service_level`,`asa`,`longest_wait`,`abandon_rate`,`first_response_time`,`aht`,`missed_deadlines`]},G],breakdowns:[`wait_histogram`]},agents:{filters:[...W,`agent`],groups:[`agent`],activity:[`received`,`handled`,`signed_in_time`,`inbox_replies`,`inbox_late`,`backlog`],tiles:ao,volume:{title:`chart.time`,bars:[`busy_time`,`available_time`,`not_ready_time`]},trends:[`resolved`,`first_reply_time`,`handled`,`aht`,`wrap_up_time`,`response_time`,`acceptance_rate`,`occupancy`],tables:[{title:`table.agents`,columns:[...oo,`survey_answers`],bars:!0},{title:`table.chats`,columns:[`handled`,`aht`,`wrap_up_time`,`agent_first_response_time`,`response_time`,`acceptance_rate`,`offers_missed`,`transfer_rate`,`missed_deadlines`]},{title:`table.time`,columns:[`signed_in_time`,`busy_time`,`available_time`,`not_ready_time`,`occupancy`,`concurrency`,`capacity_utilization`]},G],breakdowns:[`not_ready_reasons`,`dispositions`]},bots:{filters:[`unit`,`service`,`channel`,`bot`],groups:[`bot`],tilesFromTable:!0,activity:[`bot_conversations`,`bot_messages`],tiles:[`bot_conversations`,`bot_containment`,`bot_contained`,`bot_handovers`,`bot_messages`,`csat`],volume:{title:`chart.bots`,bars:[`bot_contained`,`bot_handovers`]},trends:[`bot_containment`,`bot_conversations`],tables:[{title:`table.bots`,columns:[`bot_conversations`,`bot_contained`,`bot_handovers`,`bot_containment`,`bot_messages`,`csat`,`survey_answers`]}],breakdowns:[`bot_results`,`survey_scores`,`bot_lookups`]},channels:{filters:W,groups:[`channel`],activity:[`started`,`closed`,`offered`,`customer_messages`,`inbox_replies`,`inbox_late`,`backlog`],tiles:ao,volume:co,trends:[...so,`first_response_time`,`response_time`,`resolution_time`,`service_level`],tables:[lo,{title:`table.traffic`,columns:[`started`,`customer_messages`,`agent_messages`,`service_level`,`first_response_time`,`response_time`,`resolution_time`]},G],breakdowns:[]},satisfaction:{filters:[...W,`agent`,`tag`],groups:[`queue`,`agent`,`channel`,`service`],activity:[`closed`],tiles:[`csat`,`mean_score`,`survey_answers`,`survey_satisfied`,`survey_response_rate`,`closed`],trends:[`csat`,`mean_score`,`survey_response_rate`],tables:[{title:`table.satisfaction`,columns:[`csat`,`mean_score`,`survey_answers`,`survey_response_rate`],bars:!0}],breakdowns:[`survey_scores`,`dispositions`]},tags:{filters:[...W,`tag`,`missed_deadline`],groups:[`tag`,`missed_deadline`],activity:[`closed`],tiles:[`closed`,`average_wait`,`response_time`,`aht`,`resolution_time`,`csat`],trends:[],tables:[{title:`table.tags`,columns:[`closed`,`average_wait`,`first_response_time`,`response_time`,`aht`,`resolution_time`,`csat`,`survey_answers`],bars:!0}],breakdowns:[`dispositions`]}}
,K=uo
,es=e=>e?Object.keys(uo):[`agents`,`satisfaction`]
,ts=[`5`,`10`,`15`,`20`,`30`,`45`,`60`,`90`,`120`,`180`,`300`,`600`]
,q=(e,t)=>e.find(e=>e===t)??e[0]
,ns=e=>K[e].tiles.includes(`service_level`)
;function rs({from:e,to:t}){return!ai(e)||!ai(t)?`dates`:t<e?`reversed`:V(e,t)>1100?`long`:null}
function is(e,t){let n=q(es(t.isSupervisor),e.tab)
,r=e.zone??t.zone
,i=ea(t.now,ui(r)?r:`UTC`).date
,{from:a=e.to,to:o=i}=e
,s=a?`custom`:q([`7d`,...aa],e.range)
,c={from:a??i,to:o,back:{days:1}}
,l=a?rs(c):null
,u=s===`custom`?l?c:sa(c.from,o):oa(s,i)
,d=K[n].filters.filter(n=>e[n]&&(t.isSupervisor||n!==`agent`))
;return{tab:n,preset:s,range:u,zone:r,step:q([to(u),...eo(u)],e.step),group:q(t.isSupervisor?K[n].groups:[`agent`,...K[n].groups],e.by),time:q([`clock`,`business`],e.time),threshold:ns(n)?q([``,...ts],e.service_level):``,filters:Object.fromEntries(d.map(t=>[t,e[t]])),error:ui(r)?l:`zone`}}
var J=({range:e,zone:t,time:n,threshold:r,filters:i})=>({from:e.from,to:e.to,zone:t,time:n,service_level:Number(r)||void 0,...i})
,Y=e=>Object.entries(e).flatMap(([e,t])=>t?`${encodeURIComponent(e)}=${encodeURIComponent(t)}`:[]).join(`&`)
,as=`name`
;function os(e,t,n){let r=n.startsWith(`-`)?-1:1
,i=n.replace(/^-/,``)
,a=t.findIndex(e=>e.key===i)
;return i===`name`?[...e].sort((e,t)=>r*e.name.localeCompare(t.name,void 0,{numeric:!0})):[...e].sort((e,t)=>{let[n,i]=[e.cells[a]?.value??null,t.cells[a]?.value??null]
;return n===null||i===null?Number(n===null)-Number(i===null):r*(n-i)})}
var ss=e=>e.filter(e=>e!==`none`).join()===`other`
;function X(e){let t=`name.${e}`
;return an(t)?A(t):i(e)}
var cs=[`none`,`other`,`no_answer`,`external_work`]
,ls=e=>cs.includes(e)?X(e):i(e)
,us=e=>an(`name.result.${e}`)?X(`result.${e}`):ls(e)
,ds=e=>X(`lookup.${e}`)
,ec=e=>X(`action.${e}`)
,tc={unit:e=>i(e,ee.value?.units.find(({unit:t})=>t===e)?.title),service:s,queue:l,channel:e=>e===`web`&&!m(e)?X(e):h(e),agent:g,bot:e=>i(e,g(e)),tag:f,missed_deadline:X}
,nc=(e,t)=>tc[e](t)
;function rc(e,t){let{units:n=[],services:r=[],queues:i=[],channels:a=[],agents:o=[],tags:s=[]}=ee.value??{}
,c=e=>!t||(`unit`in e?e.unit===t:e.units.includes(t))
;return{unit:()=>n.map(e=>e.unit),service:()=>r.filter(c).map(e=>e.service),queue:()=>i.filter(c).map(e=>e.queue),channel:()=>[`web`,...a.map(e=>e.channel)],agent:()=>o.filter(c).map(e=>e.agent),bot:()=>[],tag:()=>s.filter(c).map(e=>e.tag),missed_deadline:()=>[]}[e]()}
function ic({definition:e,onClick:t,children:n}){let r=oe()
,[i,o]=ue(!1)
,s=()=>o(!0)
,c=()=>o(!1)
,l=p({isOpen:i,side:`above`,gap:0})
;return ct(()=>{if(!i)return;let e=new AbortController
;return addEventListener(`keydown`,({key:e})=>e===`Escape`&&c(),{signal:e.signal}),addEventListener(`scroll`,l.place,{signal:e.signal,capture:!0}),()=>e.abort()},[i]),!e&&!t?a(w,{children:n}):a(`span`,{onPointerEnter:s,onPointerLeave:c,children:[a(`button`,{ref:l.anchor,type:`button`,class:`term ${t?`sorts`:``}`,"aria-describedby":e&&r,onFocus:s,onBlur:c,onClick:t??s,children:n}),e&&a(`span`,{ref:l.box,id:r,role:`tooltip`,popover:`manual`,children:e})]})}
function ac({title:e,definition:t,note:n,controls:r,half:i,children:o}){let s=oe()
;return a(`section`,{class:`report-card ${i?`half`:``}`,"aria-labelledby":s,children:[a(`header`,{children:[a(`h2`,{id:s,children:a(ic,{definition:t,children:e})}),a(`p`,{class:`grow soft small-text`,children:n}),r]}),o]})}
function Z({label:e,value:t,options:n,onChange:r,isActive:i}){return a(`select`,{class:`field ${i?`active`:``}`,"aria-label":e,title:e,value:t,onChange:({currentTarget:e})=>r(e.value),children:n.map(([e,t])=>a(`option`,{value:e,children:t},e))})}
function oc({label:e,value:t,options:n,onChange:r}){let i=oe()
;return a(`fieldset`,{class:`switch`,"aria-label":e,children:n.map(([e,n])=>a(`label`,{children:[a(`input`,{type:`radio`,name:i,checked:e===t,onChange:()=>r(e)}),n]},e))})}
var sc=100
;function cc({cell:{text:e,href:t,heat:n},children:i=e}){return a(t?`a`:`span`,{class:`value ${n??``}`,href:t,children:[n&&a(r,{size:`small`}),i,n&&a(`span`,{class:`unseen`,children:[`, `,A(`target.missed`)]})]})}
function lc({label:e,name:t,columns:n,rows:r,total:i,sort:o,bars:s}){let[c,l]=ue(sc)
,d=o?os(r,n,o.order):r
,f=r.reduce((e,{cells:t})=>Math.max(e,t[0]?.value??0),1)
,p=e=>e.map((e,t)=>a(`td`,{"data-metric":n[t]?.key,children:a(cc,{cell:e})},t))
,m=({key:e,title:t,definition:n})=>{let r=o?.order===e?`ascending`:o?.order===`-${e}`?`descending`:void 0
;return a(`th`,{scope:`col`,"aria-sort":r,children:a(ic,{definition:n,onClick:o&&(()=>o.onOrder(function(e,t){let[n,r]=t===`name`?[t,`-${t}`]:[`-${t}`,t]
;return e===n?r:n}(o.order,e))),children:[t,r&&a(u,{size:`small`})]})},e)}
;return a(`div`,{class:`scroller`,role:`group`,"aria-label":e,tabIndex:0,children:[a(`table`,{class:s?`with-bars`:``,children:[a(`thead`,{children:a(`tr`,{children:[m({key:as,title:t}),s&&a(`td`,{}),n.map(m)]})}),a(`tbody`,{children:d.slice(0,c).map(e=>a(`tr`,{"data-id":e.key,children:[a(`th`,{scope:`row`,children:a(`bdi`,{children:e.href?a(`a`,{href:e.href,children:e.name}):e.name})}),s&&a(`td`,{class:`bar`,children:a(`span`,{style:{width:`${(e.cells[0]?.value??0)/f*100}%`}})}),p(e.cells)]},e.key))}),i&&a(`tfoot`,{children:a(`tr`,{children:[a(`th`,{scope:`row`,children:A(`table.total`)}),s&&a(`td`,{}),p(i)]})})]}),r.length>c&&a(b,{small:!0,class:`more`,onClick:()=>l(c+sc),children:A(`table.more`,{count:r.length-c})})]})}
var Q=`target`
,uc={value:null,text:``}
;function dc({view:e,layout:t,half:r}){let{selection:o,table:s}=e.data
,{group:c}=o
,{groups:l,filters:u}=e.tab
,d=A(c===`tag`?`table.tagged`:t.title)
,f=t.columns.filter(e=>e!==`turned_away`||c!==`queue`)
,p=s.rows.some(t=>e.targetOf(t)!==null)
,m=f.flatMap(e=>e===`service_level`&&p?[e,Q]:[e])
,h=s.rows.filter(e=>f.some(t=>e.metrics[t])).map(t=>{let{id:r=``}=t
,a=u.includes(c)&&s.rows.length>1
;return{key:r,name:t.name?i(r,t.name):nc(c,r),href:a?`?${Y({...n.value,[c]:r})}`:void 0,cells:m.map(n=>n===Q?nl(e,t):e.cell(n,t,el(e,r),e.targetOf(t)))}})
;if(I(c)){let t=m.map(t=>t===Q?uc:tl(e,t))
;t.some(({value:e})=>e)&&h.push({key:``,name:A(`table.remainder.${c}`),cells:t})
}let g=t=>I(c)?e.cell(t,e.data.total,{}):e.cell(t,s.total,{of:c})
,_=m.map(e=>e===Q?uc:g(e))
,ee=[...m,as].flatMap(e=>[`-${e}`,e])
,v=t===e.tab.tables[0]?`sort`:`sort${e.tab.tables.indexOf(t)+1}`
,b=t.title===`table.time`&&[`service`,`queue`,`channel`].some(e=>e in o.filters)
,te=[(c===`tag`||c===`missed_deadline`)&&A(`table.overlap`),c===`tag`&&!o.filters.tag&&A(`table.without.tag`)]
;return a(ac,{title:d,half:r,note:te.filter(Boolean).join(` `),controls:l.length>1&&a(oc,{label:A(`by`),value:q([c,...l],n.value.by),options:l.map(e=>[e,A(`one.${e}`)]),onChange:e=>y({by:e})}),children:h.length?a(lc,{label:d,name:A(`one.${c}`),columns:m.map(t=>t===Q?{key:t,title:A(Q)}:e.column(t)),rows:h,total:h.length>1?_:void 0,sort:{order:q(ee,n.value[v]),onOrder:e=>y({[v]:e})},bars:t.bars}):a(`p`,{children:A(b?`table.noTime`:`table.empty`)})})}
function el({data:{selection:e}},t){let n=e.group===`tag`?e.filters.tag?.split(`,`)??[]:[]
;return{[e.group]:[...new Set([...n,t])].join()}}
function tl(e,t){if(e.kind(t)!==`count`||e.data.total.metrics[t]==null)return uc;let n=ni(t,e.data.total,e.data.table)
;return{value:n,text:N(n,`count`)}}
function nl(e,t){let n=e.targetOf(t)
;if(n===null)return{value:n,text:``};let r=N(t.service_level_ms??null,`duration`)
;return{value:n,text:A(`target.within`,{target:dn(n,`ratio`),time:r})}}
var rl={up:[`replies_in_time`,`service_level`,`csat`,`mean_score`,`survey_response_rate`,`acceptance_rate`,`bot_containment`],down:[`first_reply_time`,`asa`,`average_wait`,`longest_wait`,`abandon_rate`,`aht`,`first_response_time`,`response_time`,`resolution_time`]}
;function il({view:e}){return a(`dl`,{class:`report-tiles`,children:e.tab.tiles.map(t=>a(ol,{view:e,metric:t},t))})}
var al=e=>e.split(/( \D+)/).map((e,t)=>t%2?a(`small`,{children:e},t):e)
;function ol({view:e,metric:t}){let{title:n,definition:r}=e.column(t)
,i=e.cell(t,e.data.total,e.totalScope)
,o=e.kind(t)
,s=t===`service_level`&&e.target!==null&&dn(e.target,o)
;return a(`div`,{class:i.heat,"data-metric":t,children:[a(`dt`,{children:a(ic,{definition:r,children:n})}),a(`dd`,{class:`big`,children:a(cc,{cell:i,children:o===`duration`?a(`span`,{children:al(i.text)}):i.text})}),a(`dd`,{children:t===`backlog`?A(`backlog.oldest`,{time:e.cell(`oldest_wait`,e.data.total,{}).text}):a(sl,{metric:t,current:i.value,previous:e.data.previousTotal?.metrics[t]??null,kind:o})}),s&&a(`dd`,{children:A(i.heat?`target.below`:`target.is`,{target:s})})]})}
function sl({metric:e,current:t,previous:n,kind:r}){if(n===null||n===0&&r===`count`&&t!==0)return a(w,{children:A(`change.none`)});let{direction:i,amount:o=``,isPoints:s}=er(t,n,r)??{}
;if(i===`same`)return a(w,{children:A(`change.same`)});let c=i&&function(e,t){return rl[t].includes(e)?`better`:rl[t===`up`?`down`:`up`].includes(e)?`worse`:void 0}(e,i)
;return a(w,{children:[i&&a(`b`,{class:c,title:c&&A(`change.${c}`),children:[a(`span`,{"aria-hidden":`true`,children:i===`up`?`↑`:`↓`}),a(`span`,{class:`unseen`,children:A(`change.${i}`)}),` `,s?A(`change.points`,{amount:o}):o,c&&a(`span`,{class:`unseen`,children:[` (`,A(`change.${c}`),`)`]})]}),` `,A(`change.from`,{value:N(n,r)})]})}
var cl=E(async()=>(await x(async()=>{let{Unanswered:e}=await import(`./parts-Unanswered.js`)
;return{Unanswered:e}},__vite__mapDeps([8,1,2,9]),import.meta.url)).Unanswered)
,ll=E(async()=>(await x(async()=>{let{Comments:e}=await import(`./parts-Comments.js`)
;return{Comments:e}},__vite__mapDeps([10,1,2,11]),import.meta.url)).Comments)
,ul=9e5
,dl=({total:e})=>G.columns.some(t=>e.metrics[t])
;function eu({view:e,isBusy:t}){let{data:n,tab:r}=e
,i=!r.activity.some(e=>n.total.metrics[e])
;return a(`div`,{class:`report-body`,"aria-busy":t,children:[a(nu,{data:n}),i?a(ru,{title:A(`empty.title`),text:A(n.selection.tab===`bots`?`empty.bots`:`empty.text`)}):a(tu,{view:e},n.selection.tab)]})}
function tu({view:e}){let{volume:t,trends:n,heatMap:r,tables:i,breakdowns:o}=e.tab
,{selection:s,total:c,backlog:l}=e.data
,u=Object.keys(c.breakdowns.action_outcomes??{}).length>0
,d=n.length&&!t?1:0
,f=o.slice(d).filter(e=>!e.startsWith(`bot_`)&&(e!==`action_outcomes`||u))
,p=s.tab===`satisfaction`
;return a(w,{children:[s.tab===`bots`&&a(w,{children:[a(k,{view:e,metric:`bot_results`,half:!1}),a(`p`,{class:`report-notice`,children:A(`bots.closed`,{closed:e.cell(`bot_conversations`,c,e.totalScope).text})})]}),a(il,{view:e}),t&&a(nn,{view:e,volume:t}),n.length>0&&a(tn,{view:e}),o.slice(0,d).map(t=>a(k,{view:e,metric:t,half:!0},t)),s.tab===`overview`&&!!l?.total.waiting&&a(dt,{view:e,backlog:l}),i.filter(t=>t!==G||dl(e.data)).map(t=>a(dc,{view:e,layout:t,half:p},t.title)),r&&a(en,{view:e,metrics:r}),f.map(t=>a(k,{view:e,metric:t,half:p||f.length>1},t)),Object.keys(c.breakdowns.bot_lookups??{}).length>0&&a(w,{children:[a(k,{view:e,metric:`bot_lookups`,half:!1}),a(cl,{selection:s})]}),s.tab===`satisfaction`&&!!c.metrics.survey_answers&&a(ll,{selection:s},Y(J(s)))]})}
function nu({data:{selection:e,previous:t,series:n,backlog:r,now:i}}){let{range:o,zone:s}=e
,c=tr(o,s)
,l=n.as_of?Date.parse(n.as_of):null
,u=l===null?``:nr(l,s)
,d=Date.parse(n.to)
,f=l!==null&&l<d&&i-l>ul
;return a(w,{children:[a(`p`,{class:`report-period soft small-text`,children:[a(`span`,{children:t?A(`period.compared`,{period:c,previous:tr(t,s)}):c}),a(`span`,{children:[u&&A(`period.asOf`,{time:u}),` `,ro(Date.parse(n.from),d,i)&&A(`period.provisional`)]})]}),n.backfilling&&a(`p`,{class:`report-notice`,children:A(`backfilling`)}),ei(n.total)&&a(`p`,{class:`report-notice`,children:A(`uncounted`)}),r?.partial&&a(`p`,{class:`report-notice`,children:A(`backlog.partial`)}),f&&a(`p`,{class:`report-notice`,children:A(`delayed`,{time:u})})]})}
function ru({title:e,text:t,children:n}){return a(`div`,{class:`report-state`,role:`status`,children:[a(`h2`,{children:e}),a(`p`,{children:t}),n]})}
var iu=`average_wait`
,au=e=>e.includes(`longest_wait`)?[...e,iu]:e
;function ou(e){let{metrics:t}=e
;return t.longest_wait===0&&(t[iu]??null)===null?{...e,metrics:{...t,longest_wait:null}}:e}
var su=e=>({...e,total:ou(e.total),rows:e.rows.map(ou)})
,cu=6e4
;async function lu({filters:e,group:t}){let n=t=>re(`GET /v1/statistics/backlog`,{query:{...e,...t},timeoutMs:cu})
;try{let[e,r]=await Promise.all([n({of:t}),I(t)?n({}):null])
;return{...r??e,rows:e.rows}}catch(e){if(e instanceof O)return null;throw e}}
async function uu(e,t){let{range:n,zone:r,step:i,group:a}=e
,{tiles:o,activity:s,volume:c,trends:l,tables:u,breakdowns:d,heatMap:f,tilesFromTable:p}=K[e.tab]
,m=la(n,t,r)
,h=async(t,n)=>{let r={...J(e),...n,metrics:[...new Set(dr(au(t)))].join()}
;return function(e,t){let n=n=>ti(e.total)||(t?ei(n):ti(n))?{...n,metrics:{...n.metrics,...Object.fromEntries(cr.map(e=>[e,null]))}}:n
;return{...e,total:n(e.total),rows:e.rows.map(n)}}(su(await re(`GET /v1/statistics`,{query:r,timeoutMs:cu})),`from`in n)}
,g=[...o,...s,...d]
,_=u.flatMap(e=>e.columns)
,ee=[...l,...c?.bars??[],...c?.more??[],...c?.line?[c.line]:[]]
,[v,y,b,te,x,S]=await Promise.all([h([...g,..._],{of:a}),h([...g,...ee,...I(a)?_:[]],{step:i}),m?h([...o,...l],{...m,step:i}):null,m&&p?h(o,{...m,of:a}):null,f?h(f,{step:`weekday_hour`}):null,o.includes(`backlog`)?lu(e):null])
,C=e=>S?ri(e,S,t):e
,ne=C(v)
,[ie,ae]=p?[ne.total,te?.total]:[C(y).total,b?.total]
;return{selection:e,now:t,previous:m,table:ne,series:y,previousSeries:b,weekdays:x,backlog:S,total:ie,previousTotal:ae}}
var du=[`conversations`,`participants`,`intervals`,`chat_session_fact`]
,ed={csv:`CSV`,parquet:`Parquet`}
;async function td(e,t){let n=()=>Promise.reject(new O(0))
,r={Authorization:`Bearer ${at.peek()?.token}`}
,i=await fetch(new URL(e,lt),{headers:r}).catch(n)
;if(!i.ok)throw new O(i.status,await i.json().catch(()=>null));let a=URL.createObjectURL(await i.blob().catch(n))
;Object.assign(document.createElement(`a`),{href:a,download:t}).click(),setTimeout(()=>URL.revokeObjectURL(a),6e4)
}
function nd({selection:e,run:t}){let{range:n,zone:r,group:i,step:s,filters:c}=e
,l=(e,r,i,o)=>a(`div`,{class:`row`,children:[a(`span`,{class:`grow`,children:e}),Object.entries(ed).map(([s,c])=>{let l=`${i}?${Y({...o,format:s,bom:s===`csv`?`true`:``})}`
,u=()=>td(l,`${r}_${n.from}_${n.to}.${s}`)
;return a(b,{small:!0,"aria-label":`${e}: ${c}`,onClick:()=>t(u),children:c},s)})]},r)
,u=(t,n,r)=>l(t,`report-by-${n}`,`v1/statistics`,{...J(e),...r})
,d={from:n.from,to:n.to,zone:r,unit:c.unit}
;return a(o,{label:A(`download`),icon:te,worded:!0,children:[a(`p`,{children:A(`download.report`)}),u(A(`download.table`,{dimension:A(`one.${i}`)}),i,{of:i}),u(A(`download.series`),s,{step:s}),D.value&&a(`p`,{children:A(`download.datasets`)}),D.value&&du.map(e=>l(A(`download.${e}`),e,`v1/statistics/export`,{...d,dataset:e}))]})}
var $=e=>y(e,{step:!0})
,rd=[Intl.DateTimeFormat().resolvedOptions().timeZone,`UTC`,...Intl.supportedValuesOf(`timeZone`)]
;function id({selection:e,defaultZone:t}){let{tab:n,zone:r,time:i,threshold:o,filters:s}=e
,c=new Set([t,...rd,r])
;return a(`div`,{class:`report-filters`,role:`group`,"aria-label":A(`filters`),children:[a(ad,{selection:e}),K[n].filters.map(e=>a(od,{dimension:e,filters:s},e)),Object.keys(s).length>0&&a(b,{small:!0,bare:!0,onClick:()=>$(Object.fromEntries(io.map(e=>[e,``]))),children:A(`filters.clear`)}),a(`span`,{class:`grow`}),ns(n)&&(n===`queues`||o)&&a(Z,{label:A(`threshold`),value:o,isActive:o!==``,options:[[``,A(`threshold.configured`)],...ts.map(e=>[e,A(`threshold.within`,{time:N(e*1e3,`duration`)})])],onChange:e=>$({service_level:e})}),a(Z,{label:A(`zone`),value:r,options:[...c].map(e=>[e,e.replaceAll(`_`,` `)]),onChange:e=>$({zone:e})}),a(oc,{label:A(`time`),value:i,options:[[`clock`,A(`time.clock`)],[`business`,A(`time.business`)]],onChange:e=>$({time:e})})]})}
function ad({selection:{preset:e,range:t}}){let n={range:``,from:t.from,to:t.to}
,r=e=>a(`input`,{type:`date`,class:`field`,"aria-label":A(`range.${e}`),value:t[e],onChange:({currentTarget:{value:t}})=>ai(t)&&y({...n,[e]:t})})
;return a(w,{children:[a(Z,{label:A(`range`),value:e,options:[...aa,`custom`].map(e=>[e,A(`range.${e}`)]),onChange:e=>$(e===`custom`?n:{range:e,from:``,to:``,step:``})}),e===`custom`&&[r(`from`),r(`to`)]]})}
function od({dimension:e,filters:t}){let n=t[e]??``
,r=e===`agent`&&!D.value?[]:rc(e,t.unit)
;if(e===`agent`&&D.value&&ut.value){let i=r.map(t=>({value:t,label:nc(e,t),hint:t}))
;return a(le,{label:A(`one.agent`),choices:i,chosen:nc(e,n),unit:t.unit,onChange:e=>$({agent:e})})}if(!n&&r.length<(e===`tag`?1:2))return null;let i=[...new Set([...r,n])].flatMap(t=>t?[[t,nc(e,t)]]:[])
;return i.sort(([,e],[,t])=>e.localeCompare(t)),a(Z,{label:A(`one.${e}`),value:n,isActive:n!==``,options:[[``,A(`all.${e}`)],...i],onChange:t=>$({[e]:t})})}
var sd={count:`count`,milliseconds:`duration`,ratio:`ratio`,number:`decimal`}
,cd={abandon_rate:`abandoned`,transfer_rate:`transfers`}
,ld=class{constructor(e,t){this.data=e,this.tab=K[e.selection.tab],this.metrics=new Map([...t.metrics,...t.breakdowns].map(e=>[e.name,e])),this.target=st(e.table.rows.map(e=>this.targetOf(e))),this.totalScope=this.tab.tilesFromTable?{of:e.selection.group}:{}
}
targetOf({service_level_target:e}){return e===void 0||this.data.selection.threshold?null:e/100}
kind(e){return ur(e)?e===`backlog`?`count`:`duration`:sd[this.metrics.get(e)?.unit??`number`]}
column(e){let t=ur(e)?A(`defined.${e}`):sn(e)||this.metrics.get(e)?.definition
;return{key:e,title:A(`metric.${e}`),definition:t}}
cell(e,t,n,r=this.target){let i=t?.metrics[e]??null
;return e===`oldest_wait`&&i!==null?{value:i,text:ot(i/1e3)}:{...this.linked(e,i,n),heat:e===`service_level`?se(i,r):``}}
linked(e,t,n){let r=this.kind(e)
,i=cd[e]
,a=t!==null&&(t>0||r!==`count`&&!i)
,o=A(`metric.${e}`)
,s={metric:i??e,label:o,...J(this.data.selection),...n}
,c=a&&this.metrics.get(e)?.drill_down
;return{value:t,text:N(t,r),href:c?`${ne({view:`all`})}&${Y(s)}`:void 0}}
part(e,t,n){let r=`${A(`metric.${e}`)}: ${n}`
;return this.linked(e,this.data.total.breakdowns[e]?.[t]??0,{...this.totalScope,part:t,label:r})}
}
,ud=6e4
,dd=1e4
,ef=31
;function tf(){let e=at.value
;return e?a(nf,{who:e},e.agent):a(d,{})}
function nf({who:e}){let n=it(()=>new v(e,{store:new ae(`sessionStorage`,`holdfast.reports.`),onFrame:()=>{},onConnect:()=>void t()}),[])
;ct(()=>(n.start(),()=>n.stop()),[]);
let r=C(!1)
,i=nt(()=>af(r,re(`GET /v1/statistics/metrics`,{})),``)
;return a(S,{page:`reports`,socket:n,children:a(`main`,{class:`reports`,onClick:rf,children:i.data.value?a(sf,{catalog:i.data.value}):a(w,{children:[a(`h1`,{children:A(`title`)}),i.problem.value?a(uf,{problem:i.problem.value}):a(cf,{isRetrying:r.value})]})})})}
function rf(e){let t=e.target.closest(`a`)?.getAttribute(`href`)
;if(!t?.startsWith(`?`)||e.ctrlKey||e.metaKey||e.shiftKey)return;e.preventDefault();
let r=Object.keys(n.value).map(e=>[e,``])
;y(Object.fromEntries([...r,...new URLSearchParams(t)]),{step:!0})
}
async function af(e,t){try{let n=await t
;return e.value=!1,n}catch(t){throw e.value=t instanceof O&&t.retryable,t}}
function of(e){let t=C(!1)
,[n,r]=ue(0)
,{data:i,problem:a}=nt(async()=>e.error?null:af(t,uu(e,ie.now())),JSON.stringify(e),n)
,o=tt(null)
;return(i.value||a.value)&&(o.current=i.value),ct(()=>{let{series:n,now:a=0}=i.value??{}
,o=n&&Date.parse(n.to)>a-864e5
,s=V(e.range.from,e.range.to)<=ef
;if(!n?.backfilling&&!(o&&s))return;let c=setInterval(()=>document.hidden||t.peek()||r(e=>e+1),n?.backfilling&&s?dd:ud)
;return()=>clearInterval(c)},[i.value]),{loaded:o.current,isBusy:!i.value,problem:a.value,isRetrying:t.value}}
function sf({catalog:e}){let t=is(n.value,{zone:e.zone,now:ie.now(),isSupervisor:D.value})
,{loaded:r,isBusy:i,problem:o,isRetrying:s}=of(t)
,c=ce(lf)
,l=()=>t.error?a(ru,{title:A(`error.title`),text:A(`error.${t.error}`,{count:ra})}):o?a(uf,{problem:o}):r?a(eu,{view:new ld(r,e),isBusy:i}):a(cf,{isRetrying:s})
,u=[r&&s&&A(`retrying`),c.error.value&&A(`download.failed`,{reason:c.error.value})]
;return a(w,{children:[a(`header`,{children:[a(`h1`,{children:A(`title`)}),a(`nav`,{class:`report-tabs`,"aria-label":A(`title`),children:es(D.value).map(e=>a(`a`,{href:`?${Y({...n.value,tab:e})}`,"aria-current":e===t.tab?`page`:void 0,children:A(e===`agents`&&!D.value?`tab.own`:`tab.${e}`)},e))}),a(`span`,{class:`soft`,role:`status`,children:c.busy.value&&A(`download.busy`)}),e.sample&&a(`span`,{class:`chip`,children:A(`sample`)}),!t.error&&a(nd,{selection:t,run:c.run})]}),a(id,{selection:t,defaultZone:e.zone}),u.some(Boolean)&&a(`p`,{class:`report-notice`,role:`alert`,children:u.filter(Boolean).join(` `)}),l()]})}
function cf({isRetrying:e}){return a(`p`,{class:`report-state`,role:`status`,children:A(e?`retrying`:`loading`)})}
function lf(e){return e.status===403?A(`error.forbidden`):e.code===`malformed_query`?A(`error.query`,{detail:_(e.detail??``)}):de(e)}
function uf({problem:e}){return e.code===`level_too_low`?a(ru,{title:A(`level.title`),text:A(`level.text`)}):a(ru,{title:A(`error.title`),text:lf(e.details),children:location.search&&a(`a`,{href:`?`,children:A(`error.reset`)})})}
export{or as C,A as E,ar as S,sr as T,na as _,ic as a,rr as b,ls as c,J as d,q as f,eo as g,ro as h,ac as i,us as l,ts as m,lc as n,ds as o,Y as p,Z as r,ec as s,tf as t,ss as u,ir as v,N as w,dn as x,nr as y};