const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./charts-Backlog.js`,`./shared.js`,`./shared.css`,`./Chart.js`,`./scales.js`,`./charts-Breakdown.js`,`./charts-HeatMap.js`,`./charts-Trends.js`,`./parts-Unanswered.js`,`./Unanswered.css`,`./parts-Comments.js`,`./Comments.css`]))=>i.map(i=>d[i])
;import{$ as c,$r as l,A,An as _,B as i,Br as a,D as o,En as s,Fn as e,Fr as t,Ft as u,H,It as f,J,Jn as m,Kr as n,Lr as g,Nn as r,Pr as v,Qr as ee,Rn as te,Tn as ne,U as re,Vn as ie,Xr as ae,Zr as y,_r as E,a as oe,at as se,b,br as ce,dr as S,ei,gn as ue,i as de,it,jn as tt,k as nt,lr,o as et,ot,p as at,qn as C,qr as st,sr,ti as w,tt as T,ur,vr as ut,vt as dt,wn as en,x,xn as tn,xr as D,yn as O}from"./shared.js";var nn=T(async()=>(await v(async()=>{let{Backlog:e}=await import(`./charts-Backlog.js`)
;return{Backlog:e}},__vite__mapDeps([0,1,2,3,4]),import.meta.url)).Backlog)
,rn=T(async()=>(await v(async()=>{let{Breakdown:e}=await import(`./charts-Breakdown.js`)
;return{Breakdown:e}},__vite__mapDeps([5,3,1,2,4]),import.meta.url)).Breakdown)
,an=T(async()=>(await v(async()=>{let{HeatMap:e}=await import(`./charts-HeatMap.js`)
;return{HeatMap:e}},__vite__mapDeps([6,1,2,4]),import.meta.url)).HeatMap)
,on=T(async()=>(await v(async()=>{let{Trend:e}=await import(`./charts-Trends.js`)
;return{Trend:e}},__vite__mapDeps([7,1,2,3,4]),import.meta.url)).Trend)
,sn=T(async()=>(await v(async()=>{let{Volume:e}=await import(`./charts-Trends.js`)
;return{Volume:e}},__vite__mapDeps([7,1,2,3,4]),import.meta.url)).Volume)
,cn={title:`Reports`,sample:`Sample data`,"tab.overview":`Overview`,"tab.queues":`Teams`,"tab.agents":`Agents`,"tab.own":`My figures`,"tab.bots":`Bots`,"tab.channels":`Channels`,"tab.satisfaction":`Satisfaction`,"tab.tags":`Tags`,filters:`Filters`,"filters.clear":`Clear filters`,range:`Period`,"range.today":`Today`,"range.yesterday":`Yesterday`,"range.7d":`Last 7 days`,"range.30d":`Last 30 days`,"range.90d":`Last 90 days`,"range.week":`This week`,"range.last_week":`Last week`,"range.month":`This month`,"range.last_month":`Last month`,"range.year":`This year`,"range.custom":`Custom period`,"range.from":`First day`,"range.to":`Last day`,zone:`Time zone`,time:`Time basis`,"time.clock":`Clock time`,"time.business":`Business hours`,step:`Interval`,"step.15m":`By 15 minutes`,"step.hour":`By hour`,"step.day":`By day`,"step.week":`By week`,"step.month":`By month`,threshold:`Service level threshold`,"threshold.configured":`Configured threshold`,"threshold.within":`Answered within {time}`,by:`Group by`,"one.unit":`Unit`,"one.service":`Service`,"one.queue":`Team`,"one.channel":`Channel`,"one.agent":`Agent`,"one.bot":`Bot`,"one.tag":`Tag`,"one.missed_deadline":`Missed deadline`,"all.unit":`All units`,"all.service":`All services`,"all.queue":`All teams`,"all.channel":`All channels`,"all.agent":`All agents`,"all.bot":`All bots`,"all.tag":`All tags`,"all.missed_deadline":`All deadlines`,"name.web":`Web chat`,"name.none":`None`,"name.other":`Other`,"name.first":`First reply`,"name.next":`Next reply`,"name.idle":`Inactivity`,"name.no_answer":`Missed offers`,"name.external_work":`Work in another system`,"period.compared":`{period}, compared with {previous}.`,"period.asOf":`Data as of {time}.`,"period.provisional":`The last 15 minutes are provisional.`,"change.up":`up`,"change.down":`down`,"change.better":`better`,"change.worse":`worse`,"change.same":`No change`,"change.points":`{amount} pts`,"change.from":`from {value}`,"change.none":`No earlier figure`,target:`Target`,"target.is":`Target {target}`,"target.within":`{target} in {time}`,"target.below":`Below the {target} target`,"target.missed":`below target`,"chart.table":`Table`,"chart.image":`Chart: {title}. The Table button shows its figures.`,"chart.provisional":`provisional`,"chart.metric":`Metric of the trend`,"chart.trend":`Trend`,"chart.previous":`Previous period`,"chart.volume":`Queue volume`,"chart.bots":`Bot outcomes`,"chart.time":`Agent time`,"chart.cumulative":`Cumulative share`,"comments.title":`Survey comments`,"comments.score":`Score {score}`,"comments.loading":`Loading comments…`,"comments.none":`No comments in these ratings.`,"comments.read":{one:`From the newest rating`,other:`From the newest {count} ratings`},"comments.more":`Read older ratings`,"heat.title":`By weekday and hour`,"heat.metric":`Metric of the heat map`,"heat.day":`Day`,"heat.peak":`Highest: {value}, {day} {hour}`,"heat.low":`Lowest: {value}, {day} {hour}`,"part.wait_histogram":`Wait`,"part.dispositions":`Outcome`,"part.survey_scores":`Score`,"part.action_outcomes":`Outcome`,"name.action.ok":`Done`,"name.action.refused":`Failed or rejected`,"name.action.declined":`Declined`,"name.action.expired":`Expired`,"name.action.unknown":`Unclear, passed to a person`,"part.bot_lookups":`Outcome`,"name.lookup.offered":`Articles offered`,"name.lookup.answered":`Answer generated`,"name.lookup.fallback":`Model failed, articles offered`,"name.lookup.helpful":`Helped`,"name.lookup.not_found":`Nothing found`,"name.lookup.declined":`Model declined`,"name.lookup.rejected":`Did not help`,"unanswered.title":`Unanswered questions`,"unanswered.note":`The latest 200, filtered only by unit, service and channel`,"unanswered.none":`There are none in this period.`,"unanswered.near":`Nearest article: {title}`,"unanswered.far":`No similar article`,"unanswered.open":`Open the conversation`,"unanswered.improve":`Add to this article`,"unanswered.write":`Write an article`,"unanswered.download":`Download questions`,"bots.all":`Includes conversations that are still open.`,"bots.closed":`Containment and handovers below cover closed conversations only ({closed}). Handovers that are still open are missing, so containment is too high until they close.`,"name.result.solved":`Solved`,"name.result.agent":`Handed over by the bot`,"name.result.handed_over":`Handed over after silence`,"part.bot_results":`Result`,"part.not_ready_reasons":`Reason`,"table.total":`Total`,"table.more":`Show more ({count} remaining)`,"table.count":`Count`,"table.duration":`Time`,"table.share":`Share`,"table.noDispositions":`An outcome counts as Other unless its service lists it. An admin can add the codes in the console, in the service’s Outcomes setting.`,"table.empty":`Nothing was recorded in this period.`,"table.queues":`Team performance`,"table.agents":`Agent performance`,"table.time":`Time by state`,"table.bots":`Bot performance`,"table.channels":`Channel performance`,"table.satisfaction":`Satisfaction in detail`,"table.tags":`Conversations`,"table.overlap":`A conversation counts in every row that applies, so rows can add up to more than the total.`,"table.remainder.queue":`No team`,"table.remainder.agent":`Unassigned or bot`,"table.without.tag":`Conversations without a tag count in the tiles, but not in this table.`,"table.tagged":`Tagged conversations`,"table.noTime":`Agent time belongs to no service, team or channel. Clear those filters to see it.`,download:`Download`,"download.report":`This report`,"download.table":`{dimension} table`,"download.series":`Over time`,"download.metrics":`All metrics, for analysis tools`,"download.by":`Per {dimension}`,"download.datasets":`Raw data for this period and unit`,"download.conversations":`Conversations`,"download.participants":`Participants`,"download.intervals":`Quarter-hour intervals`,"download.chat_session_fact":`Info Mart chat sessions`,"download.busy":`Preparing the file…`,"download.failed":`The download failed. {reason}`,loading:`Loading the report…`,retrying:`The server cannot provide the report right now. This page keeps trying.`,backfilling:`Earlier conversations are still being added, newest first, so figures may be too low. This page refreshes automatically.`,delayed:`Figures are delayed: nothing after {time} is included. If this continues, tell your administrator.`,"empty.title":`No activity in this period`,"empty.text":`Choose a longer period or fewer filters. New conversations appear within a few minutes.`,"empty.bots":`No customer wrote to a bot. Choose a longer period or fewer filters.`,"error.title":`This report cannot be shown`,"error.reset":`Open the default report`,"error.dates":`The link has an invalid date. Choose a period above.`,"error.reversed":`The last day is before the first day. Change one of the dates.`,"error.long":`A report covers at most {count} days. Choose a shorter period.`,"error.zone":`The link has an unknown time zone. Choose a time zone above.`,"error.forbidden":`You do not have access to these figures. Supervisors see their units, and agents see their own work.`,"error.query":`Choose a shorter period or fewer filters. The server reported: {detail}`,uncounted:`Received, Resolved and First reply omit conversations that were counted before version 0.6.0. To add those that were not erased, an administrator runs “holdfast statistics rebuild”.`,"chart.received":`Received and resolved`,"table.chats":`Live chats`,"table.traffic":`Messages and queues`,"backlog.ages":`Backlog by age`,"backlog.places":`Where customers wait`,"backlog.now":`Now, whatever the period`,"backlog.place":`List`,"backlog.queued":`In a queue`,"backlog.inbox":`In the inbox`,"backlog.snoozed":`Snoozed`,"backlog.follow_up":`Follow-up`,"backlog.oldest":`Oldest wait: {time}`,"backlog.partial":`The backlog is incomplete, because a list is too long to count or a node does not respond.`,"defined.backlog":`Customers who wait for an answer now: in a queue, in the inbox, snoozed or as a follow-up.`,"defined.oldest_wait":`The longest wait in the backlog, in clock time.`,"metric.received":`Received`,"metric.resolved":`Resolved`,"metric.first_reply_time":`First reply`,"metric.backlog":`Backlog now`,"metric.oldest_wait":`Oldest wait`,"table.inbox":`Inbox`,"metric.inbox_replies":`Replies`,"metric.replies_in_time":`Replies in time`,"metric.inbox_late":`Missed targets`,"metric.inbox_reply_time":`Reply time`,"metric.started":`Conversations`,"metric.closed":`Closed`,"metric.follow_ups":`Needed follow-up`,"metric.turned_away":`Turned away`,"metric.offered":`Offered`,"metric.answered":`Answered`,"metric.abandoned":`Abandoned`,"metric.timed_out":`Timed out`,"metric.flow_out":`Flow-out`,"metric.service_level":`Service level`,"metric.abandon_rate":`Abandon rate`,"metric.asa":`Speed of answer`,"metric.average_wait":`Average wait`,"metric.longest_wait":`Longest wait`,"metric.time_to_abandon":`Time to abandon`,"metric.first_response_time":`First response`,"metric.agent_first_response_time":`Response after accepting`,"metric.response_time":`Response time`,"metric.resolution_time":`Resolution time`,"metric.missed_deadlines":`Missed deadlines`,"metric.handled":`Handled`,"metric.aht":`Handle time`,"metric.wrap_up_time":`Wrap-up`,"metric.offers_missed":`Offers missed`,"metric.acceptance_rate":`Acceptance rate`,"metric.transfer_rate":`Transfer rate`,"metric.signed_in_time":`Signed in`,"metric.busy_time":`Busy`,"metric.available_time":`Available`,"metric.not_ready_time":`Unavailable`,"metric.occupancy":`Occupancy`,"metric.concurrency":`Concurrency`,"metric.capacity_utilization":`Capacity used`,"metric.bot_conversations":`Bot conversations`,"metric.bot_contained":`Contained`,"metric.bot_handovers":`Handed over`,"metric.bot_containment":`Containment`,"metric.bot_messages":`Bot messages`,"metric.customer_messages":`Customer messages`,"metric.agent_messages":`Agent messages`,"metric.csat":`Satisfaction`,"metric.mean_score":`Mean score`,"metric.survey_answers":`Ratings`,"metric.survey_satisfied":`Satisfied`,"metric.survey_response_rate":`Response rate`,"metric.wait_histogram":`Wait before answer`,"metric.dispositions":`Outcomes`,"metric.survey_scores":`Scores`,"metric.action_outcomes":`Actions by outcome`,"metric.bot_lookups":`Article lookups`,"metric.bot_results":`Bot results`,"metric.not_ready_reasons":`Unavailable by reason`}
,k=t(cn,{de:()=>v(()=>import(`./reports-de.js`),[],import.meta.url)})
,ln=e=>e in cn
,un=Object.keys(cn).flatMap(e=>e.match(/^metric\.(.*)/)?.[1]??[])
,dn=t(Object.fromEntries(un.map(e=>[e,``])),{de:()=>v(()=>import(`./reports-definitions-de.js`),[],import.meta.url)})
,er=6e4
,tr=36e5
,nr=new Map
;function rr(e,t){let n=`${g.value} ${JSON.stringify(t)}`
;return nr.has(n)||nr.set(n,new e(g.value,t)),nr.get(n)}
var h=(e,t,n={})=>rr(Intl.NumberFormat,{minimumFractionDigits:t,maximumFractionDigits:t,...n}).format(e)
;function j(e,t){return e===null?`–`:t===`duration`?J(e/1e3):t===`ratio`?h(e,1,{style:`percent`}):h(e,t===`count`?0:2)}
function ir(e,t){if(t===`ratio`)return h(e,0,{style:`percent`});if(t===`duration`&&e>=er){let[t,n]=e>=tr?[`hours`,tr]:[`minutes`,er]
;return ce(`wait.${t}`,{count:h(e/n,0,{maximumFractionDigits:+(e<10*n)})})}return t===`duration`?j(e,t):h(e,0,e<1e4?{}:{notation:`compact`})}
var M=(e,t)=>rr(Intl.DateTimeFormat,{timeZone:e,...t})
,N={day:`numeric`,month:`short`}
;function ar({from:e,to:t},n){return(e.includes(`T`)?M(n,{...N,...D}):M(`UTC`,{...N,year:`numeric`})).formatRange(new Date(e),new Date(t))}
var or=(e,t)=>M(t,{...N,...D}).format(e)
;function ct(e,t,n,r){if(n===`month`)return M(r,{month:`long`,year:`numeric`}).format(e);if(n===`week`)return M(r,N).formatRange(e,t-1);let i=n===`day`?{}:{...D,timeZoneName:`shortOffset`}
;return M(r,{weekday:`short`,...N,...i}).format(e)}
var cr=e=>M(`UTC`,D).format(e*tr)
;function rt(e){let t=M(`UTC`,{hour:`numeric`})
;return t.resolvedOptions().hour12?t.format(e*tr):String(e).padStart(2,`0`)}
function lt(e,t,n,r){if(t===`month`)return M(n,{month:`short`,year:`numeric`}).format(e);let i=t===`hour`||t===`15m`?M(n,D).format(e):``
;return i&&(r||i!==cr(0))?i:M(n,N).format(e)}
var dr=e=>M(`UTC`,{weekday:`short`}).format(Date.UTC(2024,0,e))
,le=[`received`,`resolved`,`first_reply_time`]
,ti=[`started`,`closed`,`classified`]
,ni=e=>e===`backlog`||e===`oldest_wait`
,ri=e=>[...e,...e.some(e=>le.includes(e))?ti:[]].filter(e=>!ni(e))
;function ii({metrics:e}){let t=e.classified
;return t!=null&&t<(e.started??0)+(e.closed??0)}
var ai=e=>ii(e)&&!e.metrics.classified
,P=e=>e===`agent`||e===`queue`
,oi=(e,t,{rows:n})=>Math.max(0,(t.metrics[e]??0)-n.reduce((t,n)=>t+(n.metrics[e]??0),0))
,si=6e4
,F=864e5
,I=e=>new Date(`${e}T00:00:00Z`)
,L=e=>new Date(e).toISOString().slice(0,10)
,ci=e=>/^[12]\d{3}-\d\d-\d\d$/.test(e)&&!Number.isNaN(+I(e))&&L(+I(e))===e
,R=(e,t)=>L(+I(e)+t*F)
,z=(e,t)=>(+I(t)-I(e))/F+1
,li=e=>R(e,-((I(e).getUTCDay()+6)%7))
;function B(e,t=0){let n=I(e)
;return L(Date.UTC(n.getUTCFullYear(),n.getUTCMonth()+t,1))}
var ui=e=>R(B(e,1),-1)
,di=new Map
;function ea(e){let t=`numeric`
,n={year:t,month:t,day:t,hour:t,minute:t}
,r=di.get(e)??new Intl.DateTimeFormat(`en-US`,{timeZone:e,hourCycle:`h23`,...n})
;return di.set(e,r),r}
function ta(e){try{return ea(e),/^[a-z]/i.test(e)}catch{return!1}}
function na(e,t){let n=ea(t).formatToParts(e)
,r=e=>Number(n.find(({type:t})=>t===e)?.value)
;return Date.UTC(r(`year`),r(`month`)-1,r(`day`),r(`hour`),r(`minute`))}
function ra(e,t){let n=na(e,t)
;return{date:L(n),minutes:n%F/si}}
function ia(e,t,n){let r=+I(e)+t*si
,i=e=>r-(na(e,n)-e)
,a=i(r-F)
;return[a,i(r+F)].find(e=>na(e,n)===r)??a}
var aa=e=>`${new Date(e).toISOString().slice(0,19)}Z`
,V=1100
,d=e=>t=>({from:R(t,1-e),to:t,previousOffset:{days:e}})
,oa={today:d(1),yesterday:e=>d(1)(R(e,-1)),"7d":d(7),"30d":d(30),"90d":d(90),week:e=>({from:li(e),to:e,previousOffset:{days:7}}),last_week:e=>d(7)(R(li(e),-1)),month:e=>({from:B(e),to:e,previousOffset:{months:1}}),last_month:e=>la(B(e,-1),R(B(e),-1)),year:e=>({from:`${e.slice(0,4)}-01-01`,to:e,previousOffset:{months:12}})}
,sa=Object.keys(oa)
,ca=(e,t)=>oa[e](t)
;function la(e,t){let n=z(e,t)
;return{from:e,to:t,previousOffset:e===B(e)&&t===ui(t)?{months:Math.round(n/30.44)}:{days:n}}}
function ua(e,t){return`days`in t?R(e,-t.days):R(B(e,-t.months),Number(e.slice(8))-1)}
function da({from:e,to:t,previousOffset:n},r,i){let{date:a,minutes:o}=ra(r,i)
;if(a<e)return null;let s={from:ua(e,n),to:R(e,-1)}
,c=ua(a,n)
;if(a>t||c>s.to)return s;let l=ia(c,Math.max(15,Math.round(o/15)*15),i)
;return{from:aa(ia(s.from,0,i)),to:aa(l)}}
var eo=[`15m`,`hour`,`day`,`week`,`month`]
,to={"15m":[1,0,2],hour:[1,2,14],day:[2,92,366],week:[8,366,V],month:[32,V,V]}
;function no({from:e,to:t}){let n=z(e,t)
;return eo.filter(e=>n>=to[e][0]&&n<=to[e][2])}
var ro=({from:e,to:t})=>eo.find(n=>z(e,t)<=to[n][1])??`month`
,io=9e5
,ao=(e,t,n)=>e<=n&&t>n-io
,oo=[`unit`,`service`,`queue`,`channel`,`agent`,`bot`,`tag`,`missed_deadline`]
,U=[`unit`,`service`,`queue`,`channel`]
,so=[`received`,`resolved`,`first_reply_time`,`replies_in_time`,`backlog`,`csat`]
,co=[`received`,`resolved`,`first_reply_time`,`replies_in_time`,`backlog`,`oldest_wait`,`csat`]
,lo=[`first_reply_time`,`replies_in_time`,`csat`,`received`,`resolved`]
,uo={title:`chart.received`,bars:[`received`],line:`resolved`}
,es={title:`table.channels`,columns:co,bars:!0}
,W={title:`table.inbox`,columns:[`inbox_replies`,`replies_in_time`,`inbox_late`,`inbox_reply_time`]}
,ts={overview:{filters:U,groups:[`channel`],activity:[`started`,`closed`,`received`,`offered`,`inbox_replies`,`inbox_late`,`backlog`],tiles:so,volume:uo,trends:lo,heatMap:[`received`,`first_reply_time`],tables:[es],breakdowns:[`action_outcomes`]},queues:{filters:U,groups:[`queue`,`service`,`unit`],activity:[`received`,`backlog`,`offered`,`answered`,`abandoned`,`turned_away`,`handled`,`inbox_replies`,`inbox_late`],tiles:[...so,`offered`,`answered`,`service_level`,`asa`,`longest_wait`,`abandon_rate`],volume:{title:`chart.volume`,bars:[`answered`,`timed_out`,`abandoned`],line:`received`,more:[`offered`]},trends:[`service_level`,`offered`,`asa`,`longest_wait`,`abandon_rate`,`time_to_abandon`,`first_response_time`,`received`],heatMap:[`received`,`offered`,`service_level`,`asa`,`abandoned`],tables:[{title:`table.queues`,columns:[`received`,`resolved`,`backlog`,`offered`,`answered`,`abandoned`,`timed_out`,`flow_out`,`turned_away`,`follow_ups`,`service_level`,`asa`,`longest_wait`,`abandon_rate`,`first_response_time`,`aht`,`missed_deadlines`]},W],breakdowns:[`wait_histogram`]},agents:{filters:[...U,`agent`],groups:[`agent`],activity:[`received`,`handled`,`signed_in_time`,`inbox_replies`,`inbox_late`,`backlog`],tiles:so,volume:{title:`chart.time`,bars:[`busy_time`,`available_time`,`not_ready_time`]},trends:[`resolved`,`first_reply_time`,`handled`,`aht`,`wrap_up_time`,`response_time`,`acceptance_rate`,`occupancy`],tables:[{title:`table.agents`,columns:[...co,`survey_answers`],bars:!0},{title:`table.chats`,columns:[`handled`,`aht`,`wrap_up_time`,`agent_first_response_time`,`response_time`,`acceptance_rate`,`offers_missed`,`transfer_rate`,`missed_deadlines`]},{title:`table.time`,columns:[`signed_in_time`,`busy_time`,`available_time`,`not_ready_time`,`occupancy`,`concurrency`,`capacity_utilization`]},W],breakdowns:[`not_ready_reasons`,`dispositions`]},bots:{filters:[`unit`,`service`,`channel`,`bot`],groups:[`bot`],tilesFromTable:!0,activity:[`bot_conversations`,`bot_messages`],tiles:[`bot_conversations`,`bot_containment`,`bot_contained`,`bot_handovers`,`bot_messages`,`csat`],volume:{title:`chart.bots`,bars:[`bot_contained`,`bot_handovers`]},trends:[`bot_containment`,`bot_conversations`],tables:[{title:`table.bots`,columns:[`bot_conversations`,`bot_contained`,`bot_handovers`,`bot_containment`,`bot_messages`,`csat`,`survey_answers`]}],breakdowns:[`bot_results`,`survey_scores`,`bot_lookups`]},channels:{filters:U,groups:[`channel`],activity:[`started`,`closed`,`offered`,`customer_messages`,`inbox_replies`,`inbox_late`,`backlog`],tiles:so,volume:uo,trends:[...lo,`first_response_time`,`response_time`,`resolution_time`,`service_level`],tables:[es,{title:`table.traffic`,columns:[`started`,`customer_messages`,`agent_messages`,`service_level`,`first_response_time`,`response_time`,`resolution_time`]},W],breakdowns:[]},satisfaction:{filters:[...U,`agent`,`tag`],groups:[`queue`,`agent`,`channel`,`service`],activity:[`closed`],tiles:[`csat`,`mean_score`,`survey_answers`,`survey_satisfied`,`survey_response_rate`,`closed`],trends:[`csat`,`mean_score`,`survey_response_rate`],tables:[{title:`table.satisfaction`,columns:[`csat`,`mean_score`,`survey_answers`,`survey_response_rate`],bars:!0}],breakdowns:[`survey_scores`,`dispositions`]},tags:{filters:[...U,`tag`,`missed_deadline`],groups:[`tag`,`missed_deadline`],activity:[`started`,`closed`],tiles:[`received`,`closed`,`response_time`,`aht`,`resolution_time`,`csat`],trends:[],tables:[{title:`table.tags`,columns:[`received`,`closed`,`first_reply_time`,`average_wait`,`first_response_time`,`response_time`,`aht`,`resolution_time`,`csat`,`survey_answers`],bars:!0}],breakdowns:[`dispositions`]}}
,G=ts
,ns=e=>e?Object.keys(ts):[`agents`,`satisfaction`]
,rs=[`5`,`10`,`15`,`20`,`30`,`45`,`60`,`90`,`120`,`180`,`300`,`600`]
,K=(e,t)=>e.find(e=>e===t)??e[0]
,is=e=>G[e].tiles.includes(`service_level`)
;function as({from:e,to:t}){return!ci(e)||!ci(t)?`dates`:t<e?`reversed`:z(e,t)>1100?`long`:null}
var q=({range:e,zone:t,time:n,threshold:r,filters:i})=>({from:e.from,to:e.to,zone:t,time:n,service_level:Number(r)||void 0,...i})
,p=e=>Object.entries(e).flatMap(([e,t])=>t?`${encodeURIComponent(e)}=${encodeURIComponent(t)}`:[]).join(`&`)
,os=`name`
;function ss(e,t,n){let r=n.startsWith(`-`)?-1:1
,i=n.replace(/^-/,``)
,a=t.findIndex(e=>e.key===i)
;return i===`name`?[...e].sort((e,t)=>r*e.name.localeCompare(t.name,void 0,{numeric:!0})):[...e].sort((e,t)=>{let[n,i]=[e.cells[a]?.value??null,t.cells[a]?.value??null]
;return n===null||i===null?Number(n===null)-Number(i===null):r*(n-i)})}
var cs=e=>e.filter(e=>e!==`none`).join()===`other`
;function Y(e){let t=`name.${e}`
;return ln(t)?k(t):E(e)}
var ls=[`none`,`other`,`no_answer`,`external_work`]
,us=e=>ls.includes(e)?Y(e):E(e)
,ds=e=>ln(`name.result.${e}`)?Y(`result.${e}`):us(e)
,ec=e=>Y(`lookup.${e}`)
,tc=e=>Y(`action.${e}`)
,nc={unit:e=>E(e,s.value?.units.find(({unit:t})=>t===e)?.title),service:e,queue:r,channel:e=>e===`web`&&!en(e)?Y(e):ne(e),agent:tn,bot:e=>E(e,tn(e)),tag:te,missed_deadline:Y}
,rc=(e,t)=>nc[e](t)
;function ic({definition:e,onClick:t,children:n}){let r=ee()
,[i,a]=l(!1)
,o=()=>a(!0)
,s=()=>a(!1)
,c=nt({isOpen:i,side:`above`,gap:0})
;return y(()=>{if(!i)return;let e=new AbortController
;return addEventListener(`keydown`,({key:e})=>e===`Escape`&&s(),{signal:e.signal}),addEventListener(`scroll`,c.place,{signal:e.signal,capture:!0}),()=>e.abort()},[i]),!e&&!t?O(w,{children:n}):O(`span`,{onPointerEnter:o,onPointerLeave:s,children:[O(`button`,{ref:c.anchor,type:`button`,class:`term ${t?`sorts`:``}`,"aria-describedby":e&&r,onFocus:o,onBlur:s,onClick:t??o,children:n}),e&&O(`span`,{ref:c.box,id:r,role:`tooltip`,popover:`manual`,children:e})]})}
function ac({title:e,definition:t,note:n,controls:r,half:i,children:a}){let o=ee()
;return O(`section`,{class:`report-card ${i?`half`:``}`,"aria-labelledby":o,children:[O(`header`,{children:[O(`h2`,{id:o,children:O(ic,{definition:t,children:e})}),O(`p`,{class:`grow soft small-text`,children:n}),r]}),a]})}
function X({label:e,value:t,options:n,onChange:r,isActive:i}){return O(`select`,{class:`field ${i?`active`:``}`,"aria-label":e,title:e,value:t,onChange:({currentTarget:e})=>r(e.value),children:n.map(([e,t])=>O(`option`,{value:e,children:t},e))})}
function oc({label:e,value:t,options:n,onChange:r}){let i=ee()
;return O(`fieldset`,{class:`switch`,"aria-label":e,children:n.map(([e,n])=>O(`label`,{children:[O(`input`,{type:`radio`,name:i,checked:e===t,onChange:()=>r(e)}),n]},e))})}
var Z=n([])
;function sc(e){let t=ae(e)
;return t.current=e,ei(()=>(Z.value=[...Z.value,t],()=>{Z.value=Z.value.filter(e=>e!==t)
}),[e.title,e.file]),null}
var cc=100
;function lc({cell:{text:e,href:t,heat:n},children:r=e}){return O(t?`a`:`span`,{class:`value ${n??``}`,href:t,children:[n&&O(ue,{size:`small`}),r,n&&O(`span`,{class:`unseen`,children:[`, `,k(`target.missed`)]})]})}
function uc({label:e,name:t,columns:n,rows:r,total:i,sort:a,download:o}){let s=(e,t)=>[e,...t.map(({text:e})=>e)]
,c=()=>[[t,...n.map(({title:e})=>e)],...(a?ss(r,n,a.order):r).map(e=>s(e.name,e.cells)),...i?[s(k(`table.total`),i)]:[]]
;return O(sc,{title:e,file:e.toLowerCase().replaceAll(` `,`-`),...o,texts:c})}
function dc(e){let{label:t,name:n,columns:r,rows:i,total:a,sort:o,bars:s}=e
,[c,H]=l(cc)
,f=o?ss(i,r,o.order):i
,J=i.reduce((e,{cells:t})=>Math.max(e,t[0]?.value??0),1)
,m=e=>e.map((e,t)=>O(`td`,{"data-metric":r[t]?.key,children:O(lc,{cell:e})},t))
,A=({key:e,title:t,definition:n})=>{let r=o?.order===e?`ascending`:o?.order===`-${e}`?`descending`:void 0
;return O(`th`,{scope:`col`,"aria-sort":r,children:O(ic,{definition:n,onClick:o&&(()=>o.onOrder(function(e,t){let[n,r]=t===`name`?[t,`-${t}`]:[`-${t}`,t]
;return e===n?r:n}(o.order,e))),children:[t,r&&O(u,{size:`small`})]})},e)}
;return O(`div`,{class:`scroller`,role:`group`,"aria-label":t,tabIndex:0,children:[O(uc,{...e}),O(`table`,{class:s?`with-bars`:``,children:[O(`thead`,{children:O(`tr`,{children:[A({key:os,title:n}),s&&O(`td`,{}),r.map(A)]})}),O(`tbody`,{children:f.slice(0,c).map(e=>O(`tr`,{"data-id":e.key,children:[O(`th`,{scope:`row`,children:O(`bdi`,{children:e.href?O(`a`,{href:e.href,children:e.name}):e.name})}),s&&O(`td`,{class:`bar`,children:O(`span`,{style:{width:`${(e.cells[0]?.value??0)/J*100}%`}})}),m(e.cells)]},e.key))}),a&&O(`tfoot`,{children:O(`tr`,{children:[O(`th`,{scope:`row`,children:k(`table.total`)}),s&&O(`td`,{}),m(a)]})})]}),i.length>c&&O(dt,{small:!0,class:`more`,onClick:()=>H(c+cc),children:k(`table.more`,{count:i.length-c})})]})}
var Q=`target`
,el={value:null,text:``}
;function tl({view:e,layout:t,half:n}){let{selection:r,table:i}=e.data
,{group:a}=r
,{groups:o,filters:s}=e.tab
,c=k(a===`tag`?`table.tagged`:t.title)
,l=t.columns.filter(e=>e!==`turned_away`||a!==`queue`)
,u=i.rows.some(t=>e.targetOf(t)!==null)
,H=l.flatMap(e=>e===`service_level`&&u?[e,Q]:[e])
,f=i.rows.filter(e=>l.some(t=>e.metrics[t])).map(t=>{let{id:n=``}=t
,r=s.includes(a)&&i.rows.length>1
;return{key:n,name:t.name?E(n,t.name):rc(a,n),href:r?`?${p({...x.value,[a]:n})}`:void 0,cells:H.map(r=>r===Q?function(e,t){let n=e.targetOf(t)
;if(n===null)return{value:n,text:``};let r=j(t.service_level_ms??null,`duration`)
;return{value:n,text:k(`target.within`,{target:ir(n,`ratio`),time:r})}}(e,t):e.cell(r,t,nl(e,n),e.targetOf(t)))}})
;if(P(a)){let t=H.map(t=>t===Q?el:function(e,t){if(e.kind(t)!==`count`||e.data.total.metrics[t]==null)return el;let n=oi(t,e.data.total,e.data.table)
;return{value:n,text:j(n,`count`)}}(e,t))
;t.some(({value:e})=>e)&&f.push({key:``,name:k(`table.remainder.${a}`),cells:t})
}let J=H.map(t=>t===Q?el:P(a)?e.cell(t,e.data.total,{}):e.cell(t,i.total,{of:a}))
,m=[...H,os].flatMap(e=>[`-${e}`,e])
,A=t===e.tab.tables[0]?`sort`:`sort${e.tab.tables.indexOf(t)+1}`
,g=t.title===`table.time`&&[`service`,`queue`,`channel`].some(e=>e in r.filters)
,_=[(a===`tag`||a===`missed_deadline`)&&k(`table.overlap`),a===`tag`&&!r.filters.tag&&k(`table.without.tag`)]
;return O(ac,{title:c,half:n,note:_.filter(Boolean).join(` `),controls:o.length>1&&O(oc,{label:k(`by`),value:K([a,...o],x.value.by),options:o.map(e=>[e,k(`one.${e}`)]),onChange:e=>b({by:e})}),children:f.length?O(dc,{label:c,name:k(`one.${a}`),columns:H.map(t=>t===Q?{key:t,title:k(Q)}:e.column(t)),rows:f,total:f.length>1?J:void 0,sort:{order:K(m,x.value[A]),onOrder:e=>b({[A]:e})},bars:t.bars,download:t===e.tab.tables[0]?{title:k(`download.table`,{dimension:k(`one.${a}`)}),file:`report-by-${a}`}:void 0}):O(`p`,{children:k(g?`table.noTime`:`table.empty`)})})}
function nl({data:{selection:e}},t){let n=e.group===`tag`?e.filters.tag?.split(`,`)??[]:[]
;return{[e.group]:[...new Set([...n,t])].join()}}
var rl={up:[`replies_in_time`,`service_level`,`csat`,`mean_score`,`survey_response_rate`,`acceptance_rate`,`bot_containment`],down:[`first_reply_time`,`asa`,`average_wait`,`longest_wait`,`abandon_rate`,`aht`,`first_response_time`,`response_time`,`resolution_time`]}
;function il({view:e}){return O(`dl`,{class:`report-tiles`,children:e.tab.tiles.map(t=>O(ol,{view:e,metric:t},t))})}
var al=e=>e.split(/( \D+)/).map((e,t)=>t%2?O(`small`,{children:e},t):e)
;function ol({view:e,metric:t}){let{title:n,definition:r}=e.column(t)
,i=e.cell(t,e.data.total,e.totalScope)
,a=e.kind(t)
,o=t===`service_level`&&e.target!==null&&ir(e.target,a)
;return O(`div`,{class:i.heat,"data-metric":t,children:[O(`dt`,{children:O(ic,{definition:r,children:n})}),O(`dd`,{class:`big`,children:O(lc,{cell:i,children:a===`duration`?O(`span`,{children:al(i.text)}):i.text})}),O(`dd`,{children:t===`backlog`?k(`backlog.oldest`,{time:e.cell(`oldest_wait`,e.data.total,{}).text}):O(sl,{metric:t,current:i.value,previous:e.data.previousTotal?.metrics[t]??null,kind:a})}),o&&O(`dd`,{children:k(i.heat?`target.below`:`target.is`,{target:o})})]})}
function sl({metric:e,current:t,previous:n,kind:r}){if(n===null||n===0&&r===`count`&&t!==0)return O(w,{children:k(`change.none`)});let{direction:i,amount:a=``,isPoints:o}=function(e,t,n){if(e===null||t===null)return null;let r=n===`count`||n===`duration`
,i=e-t
;if(r&&t===0&&i!==0)return null;let a=e=>r?j(e&&e/t,`ratio`):n===`ratio`?h(e*100,1):h(e,2)
,o=a(Math.abs(i))
;return{direction:o===a(0)||j(e,n)===j(t,n)?`same`:i>0?`up`:`down`,amount:o,isPoints:n===`ratio`}}(t,n,r)??{}
;if(i===`same`)return O(w,{children:k(`change.same`)});let s=i&&function(e,t){return rl[t].includes(e)?`better`:rl[t===`up`?`down`:`up`].includes(e)?`worse`:void 0}(e,i)
;return O(w,{children:[i&&O(`b`,{class:s,title:s&&k(`change.${s}`),children:[O(`span`,{"aria-hidden":`true`,children:i===`up`?`↑`:`↓`}),O(`span`,{class:`unseen`,children:k(`change.${i}`)}),` `,o?k(`change.points`,{amount:a}):a,s&&O(`span`,{class:`unseen`,children:[` (`,k(`change.${s}`),`)`]})]}),` `,k(`change.from`,{value:j(n,r)})]})}
var cl=T(async()=>(await v(async()=>{let{Unanswered:e}=await import(`./parts-Unanswered.js`)
;return{Unanswered:e}},__vite__mapDeps([8,1,2,9]),import.meta.url)).Unanswered)
,ll=T(async()=>(await v(async()=>{let{Comments:e}=await import(`./parts-Comments.js`)
;return{Comments:e}},__vite__mapDeps([10,1,2,11]),import.meta.url)).Comments)
,ul=9e5
,dl=({total:e})=>W.columns.some(t=>e.metrics[t])
;function eu({view:e,isBusy:t}){let{data:n,tab:r}=e
,i=!r.activity.some(e=>n.total.metrics[e])
;return O(`div`,{class:`report-body`,"aria-busy":t,children:[O(nu,{data:n}),i?O(ru,{title:k(`empty.title`),text:k(n.selection.tab===`bots`?`empty.bots`:`empty.text`)}):O(tu,{view:e},n.selection.tab)]})}
function tu({view:e}){let{volume:t,trends:n,heatMap:r,tables:i,breakdowns:a}=e.tab
,{selection:o,total:s,backlog:c}=e.data
,l=Object.keys(s.breakdowns.action_outcomes??{}).length>0
,u=n.length&&!t?1:0
,H=a.slice(u).filter(e=>!e.startsWith(`bot_`)&&(e!==`action_outcomes`||l))
,f=o.tab===`satisfaction`
;return O(w,{children:[o.tab===`bots`&&O(w,{children:[O(rn,{view:e,metric:`bot_results`,half:!1}),O(`p`,{class:`report-notice`,children:k(`bots.closed`,{closed:e.cell(`bot_conversations`,s,e.totalScope).text})})]}),O(il,{view:e}),t&&O(sn,{view:e,volume:t}),n.length>0&&O(on,{view:e}),a.slice(0,u).map(t=>O(rn,{view:e,metric:t,half:!0},t)),o.tab===`overview`&&!!c?.total.waiting&&O(nn,{view:e,backlog:c}),i.filter(t=>t!==W||dl(e.data)).map(t=>O(tl,{view:e,layout:t,half:f},t.title)),r&&O(an,{view:e,metrics:r}),H.map(t=>O(rn,{view:e,metric:t,half:f||H.length>1},t)),Object.keys(s.breakdowns.bot_lookups??{}).length>0&&O(w,{children:[O(rn,{view:e,metric:`bot_lookups`,half:!1}),O(cl,{selection:o})]}),o.tab===`satisfaction`&&!!s.metrics.survey_answers&&O(ll,{selection:o},p(q(o)))]})}
function nu({data:{selection:e,previous:t,series:n,backlog:r,now:i}}){let{range:a,zone:o}=e
,s=ar(a,o)
,c=n.as_of?Date.parse(n.as_of):null
,l=c===null?``:or(c,o)
,u=Date.parse(n.to)
,H=c!==null&&c<u&&i-c>ul
;return O(w,{children:[O(`p`,{class:`report-period soft small-text`,children:[O(`span`,{children:t?k(`period.compared`,{period:s,previous:ar(t,o)}):s}),O(`span`,{children:[l&&k(`period.asOf`,{time:l}),` `,ao(Date.parse(n.from),u,i)&&k(`period.provisional`)]})]}),n.backfilling&&O(`p`,{class:`report-notice`,children:k(`backfilling`)}),ii(n.total)&&O(`p`,{class:`report-notice`,children:k(`uncounted`)}),r?.partial&&O(`p`,{class:`report-notice`,children:k(`backlog.partial`)}),H&&O(`p`,{class:`report-notice`,children:k(`delayed`,{time:l})})]})}
function ru({title:e,text:t,children:n}){return O(`div`,{class:`report-state`,role:`status`,children:[O(`h2`,{children:e}),O(`p`,{children:t}),n]})}
var iu=`average_wait`
,au=e=>e.includes(`longest_wait`)?[...e,iu]:e
;function ou(e){let{metrics:t}=e
;return t.longest_wait===0&&(t[iu]??null)===null?{...e,metrics:{...t,longest_wait:null}}:e}
var su=e=>({...e,total:ou(e.total),rows:e.rows.map(ou)})
,cu=6e4
;async function lu({filters:e,group:t}){let n=t=>ie(`GET /v1/statistics/backlog`,{query:{...e,...t},timeoutMs:cu})
;try{let[e,r]=await Promise.all([n({of:t}),P(t)?n({}):null])
;return{...r??e,rows:e.rows}}catch(e){if(e instanceof S)return null;throw e}}
async function uu(e,t){let{range:n,zone:r,step:i,group:a}=e
,{tiles:o,activity:s,volume:c,trends:l,tables:u,breakdowns:H,heatMap:f,tilesFromTable:J}=G[e.tab]
,m=da(n,t,r)
,A=async(t,n)=>{let r={...q(e),...n,metrics:[...new Set(ri(au(t)))].join()}
;return function(e,t){let n=n=>ai(e.total)||(t?ii(n):ai(n))?{...n,metrics:{...n.metrics,...Object.fromEntries(le.map(e=>[e,null]))}}:n
;return{...e,total:n(e.total),rows:e.rows.map(n)}}(su(await ie(`GET /v1/statistics`,{query:r,timeoutMs:cu})),`from`in n)}
,g=[...o,...s,...H]
,_=u.flatMap(e=>e.columns)
,v=[...l,...c?.bars??[],...c?.more??[],...c?.line?[c.line]:[]]
,[ee,te,ne,re,ae,y]=await Promise.all([A([...g,..._],{of:a}),A([...g,...v,...P(a)?_:[]],{step:i}),m?A([...o,...l],{...m,step:i}):null,m&&J?A(o,{...m,of:a}):null,f?A(f,{step:`weekday_hour`}):null,o.includes(`backlog`)?lu(e):null])
,E=e=>y?function(e,t,n){let r=(e,t)=>{let r=t?.oldest_since?Math.max(0,n-Date.parse(t.oldest_since)):null
;return{...e,metrics:{...e.metrics,backlog:t?.waiting??0,oldest_wait:r}}}
,[i,a]=[new Map(Object.entries(t.rows)),new Set(e.rows.map(({id:e})=>e))]
,o=[...i.keys()].filter(e=>!a.has(e)).map(e=>({id:e,metrics:{},breakdowns:{}}))
,s=[...e.rows,...o].map(e=>r(e,i.get(e.id??``)))
;return{...e,total:r(e.total,t.total),rows:s}}(e,y,t):e
,oe=E(ee)
,[se,b]=J?[oe.total,re?.total]:[E(te).total,ne?.total]
;return{selection:e,now:t,previous:m,table:oe,series:te,previousSeries:ne,weekdays:ae,backlog:y,total:se,previousTotal:b}}
var du=[`conversations`,`participants`,`intervals`,`chat_session_fact`]
,ed={csv:`CSV`,parquet:`Parquet`}
;async function td(e,t){let n=()=>Promise.reject(new S(0))
,r={Authorization:`Bearer ${m.peek()?.token}`}
,i=await fetch(new URL(e,lr),{headers:r}).catch(n)
;if(!i.ok)throw new S(i.status,await i.json().catch(()=>null));let a=URL.createObjectURL(await i.blob().catch(n))
;Object.assign(document.createElement(`a`),{href:a,download:t}).click(),setTimeout(()=>URL.revokeObjectURL(a),6e4)
}
function nd({selection:e,run:t}){let{range:n,zone:r,group:i,step:a,filters:s}=e
,c=(e,r,i,a)=>O(`div`,{class:`row`,children:[O(`span`,{class:`grow`,children:e}),Object.entries(ed).map(([o,s])=>{let c=`${i}?${p({...a,format:o,bom:o===`csv`?`true`:``})}`
,l=()=>td(c,`${r}_${n.from}_${n.to}.${o}`)
;return O(dt,{small:!0,"aria-label":`${e}: ${s}`,onClick:()=>t(l),children:s},o)})]},r)
,l=(t,n,r)=>c(t,`metrics-by-${n}`,`v1/statistics`,{...q(e),...r})
,u={from:n.from,to:n.to,zone:r,unit:s.unit}
;return O(o,{label:k(`download`),icon:f,showsLabel:!0,children:[O(`p`,{children:k(`download.report`)}),Z.value.map(e=>O(`div`,{class:`row`,children:[O(`span`,{class:`grow`,children:e.current.title}),O(dt,{small:!0,"aria-label":`${e.current.title}: CSV`,onClick:()=>et(`${e.current.file}_${n.from}_${n.to}.csv`,e.current.texts()),children:`CSV`})]},e.current.file)),O(`p`,{children:k(`download.metrics`)}),l(k(`download.by`,{dimension:k(`one.${i}`)}),i,{of:i}),l(k(`download.by`,{dimension:k(`step`)}),a,{step:a}),C.value&&O(`p`,{children:k(`download.datasets`)}),C.value&&du.map(e=>c(k(`download.${e}`),e,`v1/statistics/export`,{...u,dataset:e}))]})}
var $=e=>b(e,{step:!0})
,rd=[Intl.DateTimeFormat().resolvedOptions().timeZone,`UTC`,...Intl.supportedValuesOf(`timeZone`)]
;function id({selection:e,defaultZone:t}){let{tab:n,zone:r,time:i,threshold:a,filters:o}=e
,s=new Set([t,...rd,r])
;return O(`div`,{class:`report-filters`,role:`group`,"aria-label":k(`filters`),children:[O(ad,{selection:e}),G[n].filters.map(e=>O(od,{dimension:e,filters:o},e)),Object.keys(o).length>0&&O(dt,{small:!0,bare:!0,onClick:()=>$(Object.fromEntries(oo.map(e=>[e,``]))),children:k(`filters.clear`)}),O(`span`,{class:`grow`}),is(n)&&(n===`queues`||a)&&O(X,{label:k(`threshold`),value:a,isActive:a!==``,options:[[``,k(`threshold.configured`)],...rs.map(e=>[e,k(`threshold.within`,{time:j(e*1e3,`duration`)})])],onChange:e=>$({service_level:e})}),O(X,{label:k(`zone`),value:r,options:[...s].map(e=>[e,e.replaceAll(`_`,` `)]),onChange:e=>$({zone:e})}),O(oc,{label:k(`time`),value:i,options:[[`clock`,k(`time.clock`)],[`business`,k(`time.business`)]],onChange:e=>$({time:e})})]})}
function ad({selection:{preset:e,range:t}}){let n={range:``,from:t.from,to:t.to}
,r=e=>O(`input`,{type:`date`,class:`field`,"aria-label":k(`range.${e}`),value:t[e],onChange:({currentTarget:{value:t}})=>ci(t)&&b({...n,[e]:t})})
;return O(w,{children:[O(X,{label:k(`range`),value:e,options:[...sa,`custom`].map(e=>[e,k(`range.${e}`)]),onChange:e=>$(e===`custom`?n:{range:e,from:``,to:``,step:``})}),e===`custom`&&[r(`from`),r(`to`)]]})}
function od({dimension:e,filters:t}){let n=t[e]??``
,r=e===`agent`&&!C.value?[]:function(e,t){let{units:n=[],services:r=[],queues:i=[],channels:a=[],agents:o=[],tags:c=[]}=s.value??{}
,l=e=>!t||(`unit`in e?e.unit===t:e.units.includes(t))
;return{unit:()=>n.map(e=>e.unit),service:()=>r.filter(l).map(e=>e.service),queue:()=>i.filter(l).map(e=>e.queue),channel:()=>[`web`,...a.map(e=>e.channel)],agent:()=>o.filter(l).map(e=>e.agent),bot:()=>[],tag:()=>c.filter(l).map(e=>e.tag),missed_deadline:()=>[]}[e]()}(e,t.unit)
;if(e===`agent`&&C.value&&_.value){let i=r.map(t=>({value:t,label:rc(e,t),hint:t}))
;return O(at,{label:k(`one.agent`),choices:i,chosen:rc(e,n),unit:t.unit,onChange:e=>$({agent:e})})}if(!n&&r.length<(e===`tag`?1:2))return null;let i=[...new Set([...r,n])].flatMap(t=>t?[[t,rc(e,t)]]:[])
;return i.sort(([,e],[,t])=>e.localeCompare(t)),O(X,{label:k(`one.${e}`),value:n,isActive:n!==``,options:[[``,k(`all.${e}`)],...i],onChange:t=>$({[e]:t})})}
var sd={count:`count`,milliseconds:`duration`,ratio:`ratio`,number:`decimal`}
,cd={abandon_rate:`abandoned`,transfer_rate:`transfers`}
,ld=class{constructor(e,t){this.data=e,this.tab=G[e.selection.tab],this.metrics=new Map([...t.metrics,...t.breakdowns].map(e=>[e.name,e])),this.target=de(e.table.rows.map(e=>this.targetOf(e))),this.totalScope=this.tab.tilesFromTable?{of:e.selection.group}:{}
}
targetOf({service_level_target:e}){return e===void 0||this.data.selection.threshold?null:e/100}
kind(e){return ni(e)?e===`backlog`?`count`:`duration`:sd[this.metrics.get(e)?.unit??`number`]}
column(e){let t=ni(e)?k(`defined.${e}`):dn(e)||this.metrics.get(e)?.definition
;return{key:e,title:k(`metric.${e}`),definition:t}}
cell(e,t,n,r=this.target){let i=t?.metrics[e]??null
;return e===`oldest_wait`&&i!==null?{value:i,text:c(i/1e3)}:{...this.linkedCell(e,i,n),heat:e===`service_level`?oe(i,r):``}}
linkedCell(e,t,n){let r=this.kind(e)
,i=cd[e]
,a=t!==null&&(t>0||r!==`count`&&!i)
,o=k(`metric.${e}`)
,s={metric:i??e,label:o,...q(this.data.selection),...n}
,c=a&&this.metrics.get(e)?.drill_down
;return{value:t,text:j(t,r),href:c?`${re({view:`all`})}&${p(s)}`:void 0}}
partCell(e,t,n){let r=`${k(`metric.${e}`)}: ${n}`
;return this.linkedCell(e,this.data.total.breakdowns[e]?.[t]??0,{...this.totalScope,part:t,label:r})}
}
,ud=6e4
,dd=1e4
,ef=31
;function tf(){let e=m.value
;return e?O(nf,{user:e},e.agent):O(i,{})}
function nf({user:e}){let t=st(()=>new A(e,{store:new ur(`sessionStorage`,`holdfast.reports.`),onFrame:()=>{},onConnect:()=>void tt()}),[])
;ei(()=>(t.start(),()=>t.stop()),[]);
let n=a(!1)
,r=se(()=>af(n,ie(`GET /v1/statistics/metrics`,{})),``)
;return O(H,{page:`reports`,socket:t,children:O(`main`,{class:`reports`,onClick:rf,children:r.data.value?O(of,{catalog:r.data.value}):O(w,{children:[O(`h1`,{children:k(`title`)}),r.problem.value?O(lf,{problem:r.problem.value}):O(sf,{isRetrying:n.value})]})})})}
function rf(e){let t=e.target.closest(`a`)?.getAttribute(`href`)
;if(!t?.startsWith(`?`)||e.ctrlKey||e.metaKey||e.shiftKey)return;e.preventDefault();
let n=Object.keys(x.value).map(e=>[e,``])
;b(Object.fromEntries([...n,...new URLSearchParams(t)]),{step:!0})
}
async function af(e,t){try{let n=await t
;return e.value=!1,n}catch(t){throw e.value=t instanceof S&&t.retryable,t}}
function of({catalog:e}){let t=function(e,t){let n=K(ns(t.isSupervisor),e.tab)
,r=e.zone??t.zone
,i=ra(t.now,ta(r)?r:`UTC`).date
,{from:a=e.to,to:o=i}=e
,s=a?`custom`:K([`7d`,...sa],e.range)
,c={from:a??i,to:o,previousOffset:{days:1}}
,l=a?as(c):null
,u=s===`custom`?l?c:la(c.from,o):ca(s,i)
,H=G[n].filters.filter(n=>e[n]&&(t.isSupervisor||n!==`agent`))
;return{tab:n,preset:s,range:u,zone:r,step:K([ro(u),...no(u)],e.step),group:K(t.isSupervisor?G[n].groups:[`agent`,...G[n].groups],e.by),time:K([`clock`,`business`],e.time),threshold:is(n)?K([``,...rs],e.service_level):``,filters:Object.fromEntries(H.map(t=>[t,e[t]])),error:ta(r)?l:`zone`}}(x.value,{zone:e.zone,now:sr.now(),isSupervisor:C.value})
,{loaded:n,isBusy:r,problem:i,isRetrying:o}=function(e){let t=a(!1)
,[n,r]=l(0)
,{data:i,problem:o}=se(async()=>e.error?null:af(t,uu(e,sr.now())),JSON.stringify(e),n)
,s=ae(null)
;return(i.value||o.value)&&(s.current=i.value),ei(()=>{let{series:n,now:a=0}=i.value??{}
,o=n&&Date.parse(n.to)>a-864e5
,s=z(e.range.from,e.range.to)<=ef
;if(!n?.backfilling&&!(o&&s))return;let c=setInterval(()=>document.hidden||t.peek()||r(e=>e+1),n?.backfilling&&s?dd:ud)
;return()=>clearInterval(c)},[i.value]),{loaded:s.current,isBusy:!i.value,problem:o.value,isRetrying:t.value}}(t)
,s=it(cf)
,c=[n&&o&&k(`retrying`),s.error.value&&k(`download.failed`,{reason:s.error.value})]
;return O(w,{children:[O(`header`,{children:[O(`h1`,{children:k(`title`)}),O(`nav`,{class:`report-tabs`,"aria-label":k(`title`),children:ns(C.value).map(e=>O(`a`,{href:`?${p({...x.value,tab:e})}`,"aria-current":e===t.tab?`page`:void 0,children:k(e===`agents`&&!C.value?`tab.own`:`tab.${e}`)},e))}),O(`span`,{class:`soft`,role:`status`,children:s.busy.value&&k(`download.busy`)}),e.sample&&O(`span`,{class:`chip`,children:k(`sample`)}),!t.error&&O(nd,{selection:t,run:s.run})]}),O(id,{selection:t,defaultZone:e.zone}),c.some(Boolean)&&O(`p`,{class:`report-notice`,role:`alert`,children:c.filter(Boolean).join(` `)}),t.error?O(ru,{title:k(`error.title`),text:k(`error.${t.error}`,{count:V})}):i?O(lf,{problem:i}):n?O(eu,{view:new ld(n,e),isBusy:r}):O(sf,{isRetrying:o})]})}
function sf({isRetrying:e}){return O(`p`,{class:`report-state`,role:`status`,children:k(e?`retrying`:`loading`)})}
function cf(e){return e.status===403?k(`error.forbidden`):e.code===`malformed_query`?k(`error.query`,{detail:ut(e.detail??``)}):ot(e)}
function lf({problem:e}){return O(ru,{title:k(`error.title`),text:cf(e.details),children:location.search&&O(`a`,{href:`?`,children:k(`error.reset`)})})}
export{rt as C,k as D,dr as E,ir as S,j as T,no as _,ac as a,or as b,tc as c,cs as d,q as f,ao as g,rs as h,X as i,us as l,p as m,dc as n,ic as o,K as p,uc as r,ec as s,tf as t,ds as u,aa as v,lt as w,ct as x,cr as y};