const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./charts-Backlog.js`,`./shared.js`,`./shared.css`,`./Chart.js`,`./scales.js`,`./charts-Breakdown.js`,`./charts-HeatMap.js`,`./charts-Trends.js`,`./parts-Unanswered.js`,`./Unanswered.css`,`./parts-Comments.js`,`./Comments.css`]))=>i.map(i=>d[i])
;import{Ar as e,Bn as t,C as n,Cn as r,Dr as i,En as a,F as o,Gn as s,Gr as c,Hn as l,Ht as u,J as d,Jn as f,L as p,Mn as m,Nn as h,On as g,Or as _,Pn as ee,R as te,S as v,Tt as y,Ut as ne,Wr as b,X as x,Xr as S,Z as re,Zn as ie,_r as ae,br as oe,ci as se,d as ce,di as C,ft as le,g as ue,jr as w,li as de,lt as T,mt as et,nr as E,nt as tt,oi as nt,pt as rt,qr as it,ri as at,rr as ot,si as st,st as ct,u as lt,ui as ut,xr as D,yr as dt,zn as en}from"./shared.js";var tn=T(async()=>(await b(async()=>{let{Backlog:e}=await import(`./charts-Backlog.js`)
;return{Backlog:e}},__vite__mapDeps([0,1,2,3,4]),import.meta.url)).Backlog)
,O=T(async()=>(await b(async()=>{let{Breakdown:e}=await import(`./charts-Breakdown.js`)
;return{Breakdown:e}},__vite__mapDeps([5,3,1,2,4]),import.meta.url)).Breakdown)
,nn=T(async()=>(await b(async()=>{let{HeatMap:e}=await import(`./charts-HeatMap.js`)
;return{HeatMap:e}},__vite__mapDeps([6,1,2,4]),import.meta.url)).HeatMap)
,rn=T(async()=>(await b(async()=>{let{Trend:e}=await import(`./charts-Trends.js`)
;return{Trend:e}},__vite__mapDeps([7,1,2,3,4]),import.meta.url)).Trend)
,an=T(async()=>(await b(async()=>{let{Volume:e}=await import(`./charts-Trends.js`)
;return{Volume:e}},__vite__mapDeps([7,1,2,3,4]),import.meta.url)).Volume)
,on={title:`Reports`,sample:`Sample data`,"tab.overview":`Overview`,"tab.queues":`Queues`,"tab.agents":`Agents`,"tab.own":`My figures`,"tab.bots":`Bots`,"tab.channels":`Channels`,"tab.satisfaction":`Satisfaction`,"tab.tags":`Tags`,filters:`Filters`,"filters.clear":`Clear filters`,range:`Period`,"range.today":`Today`,"range.yesterday":`Yesterday`,"range.7d":`Last 7 days`,"range.30d":`Last 30 days`,"range.90d":`Last 90 days`,"range.week":`This week`,"range.last_week":`Last week`,"range.month":`This month`,"range.last_month":`Last month`,"range.year":`This year`,"range.custom":`Custom period`,"range.from":`First day`,"range.to":`Last day`,zone:`Time zone`,time:`Time basis`,"time.clock":`Clock time`,"time.business":`Business hours`,step:`Interval`,"step.15m":`By 15 minutes`,"step.hour":`By hour`,"step.day":`By day`,"step.week":`By week`,"step.month":`By month`,threshold:`Service level threshold`,"threshold.configured":`Configured threshold`,"threshold.within":`Answered within {time}`,by:`Group by`,"one.unit":`Unit`,"one.service":`Service`,"one.queue":`Queue`,"one.channel":`Channel`,"one.agent":`Agent`,"one.bot":`Bot`,"one.tag":`Tag`,"one.missed_deadline":`Missed deadline`,"all.unit":`All units`,"all.service":`All services`,"all.queue":`All queues`,"all.channel":`All channels`,"all.agent":`All agents`,"all.bot":`All bots`,"all.tag":`All tags`,"all.missed_deadline":`All deadlines`,"name.web":`Web chat`,"name.none":`None`,"name.other":`Other`,"name.first":`First reply`,"name.next":`Next reply`,"name.idle":`Inactivity`,"name.no_answer":`Missed offers`,"name.external_work":`Work in another system`,"period.compared":`{period}, compared with {previous}.`,"period.asOf":`Data as of {time}.`,"period.provisional":`The last 15 minutes are provisional.`,"change.up":`up`,"change.down":`down`,"change.better":`better`,"change.worse":`worse`,"change.same":`No change`,"change.points":`{amount} pts`,"change.from":`from {value}`,"change.none":`No earlier figure`,target:`Target`,"target.is":`Target {target}`,"target.within":`{target} in {time}`,"target.below":`Below the {target} target`,"target.missed":`below target`,"chart.table":`Table`,"chart.image":`Chart: {title}. The Table button shows its figures.`,"chart.provisional":`provisional`,"chart.metric":`Metric of the trend`,"chart.trend":`Trend`,"chart.previous":`Previous period`,"chart.volume":`Queue volume`,"chart.bots":`Bot outcomes`,"chart.time":`Agent time`,"chart.cumulative":`Cumulative share`,"comments.title":`Survey comments`,"comments.score":`Score {score}`,"comments.loading":`Loading comments…`,"comments.none":`No comments in these ratings.`,"comments.read":{one:`From the newest rating`,other:`From the newest {count} ratings`},"comments.more":`Read older ratings`,"heat.title":`By weekday and hour`,"heat.metric":`Metric of the heat map`,"heat.day":`Day`,"heat.peak":`Highest: {value}, {day} {hour}`,"heat.low":`Lowest: {value}, {day} {hour}`,"part.wait_histogram":`Wait`,"part.dispositions":`Outcome`,"part.survey_scores":`Score`,"part.action_outcomes":`Outcome`,"name.action.ok":`Done`,"name.action.refused":`Failed or rejected`,"name.action.declined":`Declined`,"name.action.expired":`Expired`,"name.action.unknown":`Unclear, passed to a person`,"part.bot_lookups":`Outcome`,"name.lookup.offered":`Articles offered`,"name.lookup.answered":`Answer generated`,"name.lookup.fallback":`Model failed, articles offered`,"name.lookup.helpful":`Helped`,"name.lookup.not_found":`Nothing found`,"name.lookup.declined":`Model declined`,"name.lookup.rejected":`Did not help`,"unanswered.title":`Unanswered questions`,"unanswered.note":`The latest 200, filtered only by unit, service and channel`,"unanswered.none":`There are none in this period.`,"unanswered.near":`Nearest article: {title}`,"unanswered.far":`No similar article`,"unanswered.open":`Open the conversation`,"unanswered.improve":`Add to this article`,"unanswered.write":`Write an article`,"unanswered.download":`Download questions`,"bots.all":`Includes conversations that are still open.`,"bots.closed":`Containment and handovers below cover closed conversations only ({closed}). Handovers that are still open are missing, so containment is too high until they close.`,"name.result.solved":`Solved`,"name.result.agent":`Handed over by the bot`,"name.result.handed_over":`Handed over after silence`,"part.bot_results":`Result`,"part.not_ready_reasons":`Reason`,"table.total":`Total`,"table.more":`Show more ({count} remaining)`,"table.count":`Count`,"table.duration":`Time`,"table.share":`Share`,"table.noDispositions":`An outcome counts as Other unless its service lists it. An admin can add the codes in the console, in the service’s Outcomes setting.`,"table.empty":`Nothing was recorded in this period.`,"table.queues":`Queue performance`,"table.agents":`Agent performance`,"table.time":`Time by state`,"table.bots":`Bot performance`,"table.channels":`Channel performance`,"table.satisfaction":`Satisfaction in detail`,"table.tags":`Closed conversations`,"table.overlap":`A conversation counts in every row that applies, so rows can add up to more than the total.`,"table.remainder.queue":`No queue`,"table.remainder.agent":`Unassigned or bot`,"table.without.tag":`Conversations without a tag count in the tiles, but not in this table.`,"table.tagged":`Tagged conversations`,"table.noTime":`Agent time belongs to no service, queue or channel. Clear those filters to see it.`,download:`Download`,"download.report":`This report`,"download.table":`{dimension} table`,"download.series":`Over time`,"download.datasets":`Raw data for this period and unit`,"download.conversations":`Conversations`,"download.participants":`Participants`,"download.intervals":`Quarter-hour intervals`,"download.chat_session_fact":`Info Mart chat sessions`,"download.busy":`Preparing the file…`,"download.failed":`The download failed. {reason}`,loading:`Loading the report…`,retrying:`The server cannot provide the report right now. This page keeps trying.`,backfilling:`Earlier conversations are still being added, newest first, so figures may be too low. This page refreshes automatically.`,delayed:`Figures are delayed: nothing after {time} is included. If this continues, tell your administrator.`,"empty.title":`No activity in this period`,"empty.text":`Choose a longer period or fewer filters. New conversations appear within a few minutes.`,"empty.bots":`No customer wrote to a bot. Choose a longer period or fewer filters.`,"level.title":`Reports are not enabled yet`,"level.text":`Ask an administrator to add a [reports] section to the configuration once all nodes are upgraded. Earlier conversations are then included automatically.`,"error.title":`This report cannot be shown`,"error.reset":`Open the default report`,"error.dates":`The link has an invalid date. Choose a period above.`,"error.reversed":`The last day is before the first day. Change one of the dates.`,"error.long":`A report covers at most {count} days. Choose a shorter period.`,"error.zone":`The link has an unknown time zone. Choose a time zone above.`,"error.forbidden":`You do not have access to these figures. Supervisors see their units, and agents see their own work.`,"error.query":`Choose a shorter period or fewer filters. The server reported: {detail}`,uncounted:`Received, Resolved and First reply omit conversations from before storage level 6. To add those that were not erased, an administrator raises the level and runs “holdfast statistics rebuild”.`,"chart.received":`Received and resolved`,"table.chats":`Live chats`,"table.traffic":`Messages and queues`,"backlog.ages":`Backlog by age`,"backlog.places":`Where customers wait`,"backlog.now":`Now, whatever the period`,"backlog.place":`List`,"backlog.queued":`In a queue`,"backlog.inbox":`In the inbox`,"backlog.snoozed":`Snoozed`,"backlog.follow_up":`Follow-up`,"backlog.oldest":`Oldest wait: {time}`,"backlog.partial":`The backlog is incomplete, because a list is too long to count or a node does not respond.`,"defined.backlog":`Customers who wait for an answer now: in a queue, in the inbox, snoozed or as a follow-up.`,"defined.oldest_wait":`The longest wait in the backlog, in clock time.`,"metric.received":`Received`,"metric.resolved":`Resolved`,"metric.first_reply_time":`First reply`,"metric.backlog":`Backlog now`,"metric.oldest_wait":`Oldest wait`,"table.inbox":`Inbox`,"metric.inbox_replies":`Replies`,"metric.replies_in_time":`Replies in time`,"metric.inbox_late":`Missed targets`,"metric.inbox_reply_time":`Reply time`,"metric.started":`Conversations`,"metric.closed":`Closed`,"metric.follow_ups":`Needed follow-up`,"metric.turned_away":`Turned away`,"metric.offered":`Offered`,"metric.answered":`Answered`,"metric.abandoned":`Abandoned`,"metric.timed_out":`Timed out`,"metric.flow_out":`Flow-out`,"metric.service_level":`Service level`,"metric.abandon_rate":`Abandon rate`,"metric.asa":`Speed of answer`,"metric.average_wait":`Average wait`,"metric.longest_wait":`Longest wait`,"metric.time_to_abandon":`Time to abandon`,"metric.first_response_time":`First response`,"metric.agent_first_response_time":`Response after accepting`,"metric.response_time":`Response time`,"metric.resolution_time":`Resolution time`,"metric.missed_deadlines":`Missed deadlines`,"metric.handled":`Handled`,"metric.aht":`Handle time`,"metric.wrap_up_time":`Wrap-up`,"metric.offers_missed":`Offers missed`,"metric.acceptance_rate":`Acceptance rate`,"metric.transfer_rate":`Transfer rate`,"metric.signed_in_time":`Signed in`,"metric.busy_time":`Busy`,"metric.available_time":`Available`,"metric.not_ready_time":`Unavailable`,"metric.occupancy":`Occupancy`,"metric.concurrency":`Concurrency`,"metric.capacity_utilization":`Capacity used`,"metric.bot_conversations":`Bot conversations`,"metric.bot_contained":`Contained`,"metric.bot_handovers":`Handed over`,"metric.bot_containment":`Containment`,"metric.bot_messages":`Bot messages`,"metric.customer_messages":`Customer messages`,"metric.agent_messages":`Agent messages`,"metric.csat":`Satisfaction`,"metric.mean_score":`Mean score`,"metric.survey_answers":`Ratings`,"metric.survey_satisfied":`Satisfied`,"metric.survey_response_rate":`Response rate`,"metric.wait_histogram":`Wait before answer`,"metric.dispositions":`Outcomes`,"metric.survey_scores":`Scores`,"metric.action_outcomes":`Actions by outcome`,"metric.bot_lookups":`Article lookups`,"metric.bot_results":`Bot results`,"metric.not_ready_reasons":`Unavailable by reason`}
,k=c(on,{de:()=>b(()=>import(`./reports-de.js`),[],import.meta.url)})
,sn=e=>e in on
,cn=Object.keys(on).flatMap(e=>e.match(/^metric\.(.*)/)?.[1]??[])
,ln=c(Object.fromEntries(cn.map(e=>[e,``])),{de:()=>b(()=>import(`./reports-definitions-de.js`),[],import.meta.url)})
,un=6e4
,A=36e5
,dn=new Map
;function er(e,t){let n=`${it.value} ${JSON.stringify(t)}`
;return dn.has(n)||dn.set(n,new e(it.value,t)),dn.get(n)}
var j=(e,t,n={})=>er(Intl.NumberFormat,{minimumFractionDigits:t,maximumFractionDigits:t,...n}).format(e)
;function M(e,t){return e===null?`–`:t===`duration`?tt(e/1e3):t===`ratio`?j(e,1,{style:`percent`}):j(e,t===`count`?0:2)}
function tr(t,n){if(n===`ratio`)return j(t,0,{style:`percent`});if(n===`duration`&&t>=un){let[n,r]=t>=A?[`hours`,A]:[`minutes`,un]
;return e(`wait.${n}`,{count:j(t/r,0,{maximumFractionDigits:+(t<10*r)})})}return n===`duration`?M(t,n):j(t,0,t<1e4?{}:{notation:`compact`})}
function nr(e,t,n){if(e===null||t===null)return null;let r=n===`count`||n===`duration`
,i=e-t
;if(r&&t===0&&i!==0)return null;let a=e=>r?M(e&&e/t,`ratio`):n===`ratio`?j(e*100,1):j(e,2)
,o=a(Math.abs(i))
;return{direction:o===a(0)||M(e,n)===M(t,n)?`same`:i>0?`up`:`down`,amount:o,isPoints:n===`ratio`}}
var N=(e,t)=>er(Intl.DateTimeFormat,{timeZone:e,...t})
,P={day:`numeric`,month:`short`}
;function rr({from:e,to:t},n){return(e.includes(`T`)?N(n,{...P,...w}):N(`UTC`,{...P,year:`numeric`})).formatRange(new Date(e),new Date(t))}
var ir=(e,t)=>N(t,{...P,...w}).format(e)
;function ar(e,t,n,r){if(n===`month`)return N(r,{month:`long`,year:`numeric`}).format(e);if(n===`week`)return N(r,P).formatRange(e,t-1);let i=n===`day`?{}:{...w,timeZoneName:`shortOffset`}
;return N(r,{weekday:`short`,...P,...i}).format(e)}
var or=e=>N(`UTC`,w).format(e*A)
;function sr(e){let t=N(`UTC`,{hour:`numeric`})
;return t.resolvedOptions().hour12?t.format(e*A):String(e).padStart(2,`0`)}
function cr(e,t,n,r){if(t===`month`)return N(n,{month:`short`,year:`numeric`}).format(e);let i=t===`hour`||t===`15m`?N(n,w).format(e):``
;return i&&(r||i!==or(0))?i:N(n,P).format(e)}
var lr=e=>N(`UTC`,{weekday:`short`}).format(Date.UTC(2024,0,e))
,ur=[`received`,`resolved`,`first_reply_time`]
,dr=[`started`,`closed`,`classified`]
,ei=e=>e===`backlog`||e===`oldest_wait`
,ti=e=>[...e,...e.some(e=>ur.includes(e))?dr:[]].filter(e=>!ei(e))
;function ni({metrics:e}){let t=e.classified
;return t!=null&&t<(e.started??0)+(e.closed??0)}
var ri=e=>ni(e)&&!e.metrics.classified
,F=e=>e===`agent`||e===`queue`
,ii=(e,t,{rows:n})=>Math.max(0,(t.metrics[e]??0)-n.reduce((t,n)=>t+(n.metrics[e]??0),0))
;function ai(e,t,n){let r=(e,t)=>{let r=t?.oldest_since?Math.max(0,n-Date.parse(t.oldest_since)):null
;return{...e,metrics:{...e.metrics,backlog:t?.waiting??0,oldest_wait:r}}}
,[i,a]=[new Map(Object.entries(t.rows)),new Set(e.rows.map(({id:e})=>e))]
,o=[...i.keys()].filter(e=>!a.has(e)).map(e=>({id:e,metrics:{},breakdowns:{}}))
,s=[...e.rows,...o].map(e=>r(e,i.get(e.id??``)))
;return{...e,total:r(e.total,t.total),rows:s}}
var oi=6e4
,I=864e5
,L=e=>new Date(`${e}T00:00:00Z`)
,R=e=>new Date(e).toISOString().slice(0,10)
,si=e=>/^[12]\d{3}-\d\d-\d\d$/.test(e)&&!Number.isNaN(+L(e))&&R(+L(e))===e
,z=(e,t)=>R(+L(e)+t*I)
,B=(e,t)=>(+L(t)-L(e))/I+1
,ci=e=>z(e,-((L(e).getUTCDay()+6)%7))
;function V(e,t=0){let n=L(e)
;return R(Date.UTC(n.getUTCFullYear(),n.getUTCMonth()+t,1))}
var li=e=>z(V(e,1),-1)
,ui=new Map
;function di(e){let t=`numeric`
,n={year:t,month:t,day:t,hour:t,minute:t}
,r=ui.get(e)??new Intl.DateTimeFormat(`en-US`,{timeZone:e,hourCycle:`h23`,...n})
;return ui.set(e,r),r}
function ea(e){try{return di(e),/^[a-z]/i.test(e)}catch{return!1}}
function ta(e,t){let n=di(t).formatToParts(e)
,r=e=>Number(n.find(({type:t})=>t===e)?.value)
;return Date.UTC(r(`year`),r(`month`)-1,r(`day`),r(`hour`),r(`minute`))}
function na(e,t){let n=ta(e,t)
;return{date:R(n),minutes:n%I/oi}}
function ra(e,t,n){let r=+L(e)+t*oi
,i=e=>r-(ta(e,n)-e)
,a=i(r-I)
;return[a,i(r+I)].find(e=>ta(e,n)===r)??a}
var ia=e=>`${new Date(e).toISOString().slice(0,19)}Z`
,aa=1100
,H=e=>t=>({from:z(t,1-e),to:t,back:{days:e}})
,oa={today:H(1),yesterday:e=>H(1)(z(e,-1)),"7d":H(7),"30d":H(30),"90d":H(90),week:e=>({from:ci(e),to:e,back:{days:7}}),last_week:e=>H(7)(z(ci(e),-1)),month:e=>({from:V(e),to:e,back:{months:1}}),last_month:e=>la(V(e,-1),z(V(e),-1)),year:e=>({from:`${e.slice(0,4)}-01-01`,to:e,back:{months:12}})}
,sa=Object.keys(oa)
,ca=(e,t)=>oa[e](t)
;function la(e,t){let n=B(e,t)
;return{from:e,to:t,back:e===V(e)&&t===li(t)?{months:Math.round(n/30.44)}:{days:n}}}
function ua(e,t){return`days`in t?z(e,-t.days):z(V(e,-t.months),Number(e.slice(8))-1)}
function da({from:e,to:t,back:n},r,i){let{date:a,minutes:o}=na(r,i)
;if(a<e)return null;let s={from:ua(e,n),to:z(e,-1)}
,c=ua(a,n)
;if(a>t||c>s.to)return s;let l=ra(c,Math.max(15,Math.round(o/15)*15),i)
;return{from:ia(ra(s.from,0,i)),to:ia(l)}}
var eo=[`15m`,`hour`,`day`,`week`,`month`]
,to={"15m":[1,0,2],hour:[1,2,14],day:[2,92,366],week:[8,366,aa],month:[32,aa,aa]}
;function no({from:e,to:t}){let n=B(e,t)
;return eo.filter(e=>n>=to[e][0]&&n<=to[e][2])}
var ro=({from:e,to:t})=>eo.find(n=>B(e,t)<=to[n][1])??`month`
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
,ts={overview:{filters:U,groups:[`channel`],activity:[`started`,`closed`,`received`,`offered`,`inbox_replies`,`inbox_late`,`backlog`],tiles:so,volume:uo,trends:lo,heatMap:[`received`,`first_reply_time`],tables:[es],breakdowns:[`action_outcomes`]},queues:{filters:U,groups:[`queue`,`service`],activity:[`offered`,`answered`,`abandoned`,`turned_away`,`handled`,`inbox_replies`,`inbox_late`],tiles:[`offered`,`answered`,`service_level`,`asa`,`longest_wait`,`abandon_rate`],volume:{title:`chart.volume`,bars:[`answered`,`timed_out`,`abandoned`],more:[`offered`]},trends:[`service_level`,`offered`,`asa`,`longest_wait`,`abandon_rate`,`time_to_abandon`,`first_response_time`],heatMap:[`offered`,`service_level`,`asa`,`abandoned`],tables:[{title:`table.queues`,columns:[`offered`,`answered`,`abandoned`,`timed_out`,`flow_out`,`turned_away`,`follow_ups`,`service_level`,`asa`,`longest_wait`,`abandon_rate`,`first_response_time`,`aht`,`missed_deadlines`]},W],breakdowns:[`wait_histogram`]},agents:{filters:[...U,`agent`],groups:[`agent`],activity:[`received`,`handled`,`signed_in_time`,`inbox_replies`,`inbox_late`,`backlog`],tiles:so,volume:{title:`chart.time`,bars:[`busy_time`,`available_time`,`not_ready_time`]},trends:[`resolved`,`first_reply_time`,`handled`,`aht`,`wrap_up_time`,`response_time`,`acceptance_rate`,`occupancy`],tables:[{title:`table.agents`,columns:[...co,`survey_answers`],bars:!0},{title:`table.chats`,columns:[`handled`,`aht`,`wrap_up_time`,`agent_first_response_time`,`response_time`,`acceptance_rate`,`offers_missed`,`transfer_rate`,`missed_deadlines`]},{title:`table.time`,columns:[`signed_in_time`,`busy_time`,`available_time`,`not_ready_time`,`occupancy`,`concurrency`,`capacity_utilization`]},W],breakdowns:[`not_ready_reasons`,`dispositions`]},bots:{filters:[`unit`,`service`,`channel`,`bot`],groups:[`bot`],tilesFromTable:!0,activity:[`bot_conversations`,`bot_messages`],tiles:[`bot_conversations`,`bot_containment`,`bot_contained`,`bot_handovers`,`bot_messages`,`csat`],volume:{title:`chart.bots`,bars:[`bot_contained`,`bot_handovers`]},trends:[`bot_containment`,`bot_conversations`],tables:[{title:`table.bots`,columns:[`bot_conversations`,`bot_contained`,`bot_handovers`,`bot_containment`,`bot_messages`,`csat`,`survey_answers`]}],breakdowns:[`bot_results`,`survey_scores`,`bot_lookups`]},channels:{filters:U,groups:[`channel`],activity:[`started`,`closed`,`offered`,`customer_messages`,`inbox_replies`,`inbox_late`,`backlog`],tiles:so,volume:uo,trends:[...lo,`first_response_time`,`response_time`,`resolution_time`,`service_level`],tables:[es,{title:`table.traffic`,columns:[`started`,`customer_messages`,`agent_messages`,`service_level`,`first_response_time`,`response_time`,`resolution_time`]},W],breakdowns:[]},satisfaction:{filters:[...U,`agent`,`tag`],groups:[`queue`,`agent`,`channel`,`service`],activity:[`closed`],tiles:[`csat`,`mean_score`,`survey_answers`,`survey_satisfied`,`survey_response_rate`,`closed`],trends:[`csat`,`mean_score`,`survey_response_rate`],tables:[{title:`table.satisfaction`,columns:[`csat`,`mean_score`,`survey_answers`,`survey_response_rate`],bars:!0}],breakdowns:[`survey_scores`,`dispositions`]},tags:{filters:[...U,`tag`,`missed_deadline`],groups:[`tag`,`missed_deadline`],activity:[`closed`],tiles:[`closed`,`average_wait`,`response_time`,`aht`,`resolution_time`,`csat`],trends:[],tables:[{title:`table.tags`,columns:[`closed`,`average_wait`,`first_response_time`,`response_time`,`aht`,`resolution_time`,`csat`,`survey_answers`],bars:!0}],breakdowns:[`dispositions`]}}
,G=ts
,ns=e=>e?Object.keys(ts):[`agents`,`satisfaction`]
,rs=[`5`,`10`,`15`,`20`,`30`,`45`,`60`,`90`,`120`,`180`,`300`,`600`]
,K=(e,t)=>e.find(e=>e===t)??e[0]
,is=e=>G[e].tiles.includes(`service_level`)
;function as({from:e,to:t}){return!si(e)||!si(t)?`dates`:t<e?`reversed`:B(e,t)>1100?`long`:null}
function os(e,t){let n=K(ns(t.isSupervisor),e.tab)
,r=e.zone??t.zone
,i=na(t.now,ea(r)?r:`UTC`).date
,{from:a=e.to,to:o=i}=e
,s=a?`custom`:K([`7d`,...sa],e.range)
,c={from:a??i,to:o,back:{days:1}}
,l=a?as(c):null
,u=s===`custom`?l?c:la(c.from,o):ca(s,i)
,d=G[n].filters.filter(n=>e[n]&&(t.isSupervisor||n!==`agent`))
;return{tab:n,preset:s,range:u,zone:r,step:K([ro(u),...no(u)],e.step),group:K(t.isSupervisor?G[n].groups:[`agent`,...G[n].groups],e.by),time:K([`clock`,`business`],e.time),threshold:is(n)?K([``,...rs],e.service_level):``,filters:Object.fromEntries(d.map(t=>[t,e[t]])),error:ea(r)?l:`zone`}}
var q=({range:e,zone:t,time:n,threshold:r,filters:i})=>({from:e.from,to:e.to,zone:t,time:n,service_level:Number(r)||void 0,...i})
,J=e=>Object.entries(e).flatMap(([e,t])=>t?`${encodeURIComponent(e)}=${encodeURIComponent(t)}`:[]).join(`&`)
,ss=`name`
;function cs(e,t,n){let r=n.startsWith(`-`)?-1:1
,i=n.replace(/^-/,``)
,a=t.findIndex(e=>e.key===i)
;return i===`name`?[...e].sort((e,t)=>r*e.name.localeCompare(t.name,void 0,{numeric:!0})):[...e].sort((e,t)=>{let[n,i]=[e.cells[a]?.value??null,t.cells[a]?.value??null]
;return n===null||i===null?Number(n===null)-Number(i===null):r*(n-i)})}
var ls=e=>e.filter(e=>e!==`none`).join()===`other`
;function Y(e){let t=`name.${e}`
;return sn(t)?k(t):i(e)}
var us=[`none`,`other`,`no_answer`,`external_work`]
,ds=e=>us.includes(e)?Y(e):i(e)
,ec=e=>sn(`name.result.${e}`)?Y(`result.${e}`):ds(e)
,tc=e=>Y(`lookup.${e}`)
,nc=e=>Y(`action.${e}`)
,rc={unit:e=>i(e,ee.value?.units.find(({unit:t})=>t===e)?.title),service:s,queue:l,channel:e=>e===`web`&&!m(e)?Y(e):h(e),agent:g,bot:e=>i(e,g(e)),tag:f,missed_deadline:Y}
,ic=(e,t)=>rc[e](t)
;function ac(e,t){let{units:n=[],services:r=[],queues:i=[],channels:a=[],agents:o=[],tags:s=[]}=ee.value??{}
,c=e=>!t||(`unit`in e?e.unit===t:e.units.includes(t))
;return{unit:()=>n.map(e=>e.unit),service:()=>r.filter(c).map(e=>e.service),queue:()=>i.filter(c).map(e=>e.queue),channel:()=>[`web`,...a.map(e=>e.channel)],agent:()=>o.filter(c).map(e=>e.agent),bot:()=>[],tag:()=>s.filter(c).map(e=>e.tag),missed_deadline:()=>[]}[e]()}
function oc({definition:e,onClick:t,children:n}){let r=se()
,[i,o]=de(!1)
,s=()=>o(!0)
,c=()=>o(!1)
,l=p({isOpen:i,side:`above`,gap:0})
;return st(()=>{if(!i)return;let e=new AbortController
;return addEventListener(`keydown`,({key:e})=>e===`Escape`&&c(),{signal:e.signal}),addEventListener(`scroll`,l.place,{signal:e.signal,capture:!0}),()=>e.abort()},[i]),!e&&!t?a(C,{children:n}):a(`span`,{onPointerEnter:s,onPointerLeave:c,children:[a(`button`,{ref:l.anchor,type:`button`,class:`term ${t?`sorts`:``}`,"aria-describedby":e&&r,onFocus:s,onBlur:c,onClick:t??s,children:n}),e&&a(`span`,{ref:l.box,id:r,role:`tooltip`,popover:`manual`,children:e})]})}
function sc({title:e,definition:t,note:n,controls:r,half:i,children:o}){let s=se()
;return a(`section`,{class:`report-card ${i?`half`:``}`,"aria-labelledby":s,children:[a(`header`,{children:[a(`h2`,{id:s,children:a(oc,{definition:t,children:e})}),a(`p`,{class:`grow soft small-text`,children:n}),r]}),o]})}
function X({label:e,value:t,options:n,onChange:r,isActive:i}){return a(`select`,{class:`field ${i?`active`:``}`,"aria-label":e,title:e,value:t,onChange:({currentTarget:e})=>r(e.value),children:n.map(([e,t])=>a(`option`,{value:e,children:t},e))})}
function cc({label:e,value:t,options:n,onChange:r}){let i=se()
;return a(`fieldset`,{class:`switch`,"aria-label":e,children:n.map(([e,n])=>a(`label`,{children:[a(`input`,{type:`radio`,name:i,checked:e===t,onChange:()=>r(e)}),n]},e))})}
var lc=100
;function uc({cell:{text:e,href:t,heat:n},children:i=e}){return a(t?`a`:`span`,{class:`value ${n??``}`,href:t,children:[n&&a(r,{size:`small`}),i,n&&a(`span`,{class:`unseen`,children:[`, `,k(`target.missed`)]})]})}
function dc({label:e,name:t,columns:n,rows:r,total:i,sort:o,bars:s}){let[c,l]=de(lc)
,d=o?cs(r,n,o.order):r
,f=r.reduce((e,{cells:t})=>Math.max(e,t[0]?.value??0),1)
,p=e=>e.map((e,t)=>a(`td`,{"data-metric":n[t]?.key,children:a(uc,{cell:e})},t))
,m=({key:e,title:t,definition:n})=>{let r=o?.order===e?`ascending`:o?.order===`-${e}`?`descending`:void 0
;return a(`th`,{scope:`col`,"aria-sort":r,children:a(oc,{definition:n,onClick:o&&(()=>o.onOrder(function(e,t){let[n,r]=t===`name`?[t,`-${t}`]:[`-${t}`,t]
;return e===n?r:n}(o.order,e))),children:[t,r&&a(u,{size:`small`})]})},e)}
;return a(`div`,{class:`scroller`,role:`group`,"aria-label":e,tabIndex:0,children:[a(`table`,{class:s?`with-bars`:``,children:[a(`thead`,{children:a(`tr`,{children:[m({key:ss,title:t}),s&&a(`td`,{}),n.map(m)]})}),a(`tbody`,{children:d.slice(0,c).map(e=>a(`tr`,{"data-id":e.key,children:[a(`th`,{scope:`row`,children:a(`bdi`,{children:e.href?a(`a`,{href:e.href,children:e.name}):e.name})}),s&&a(`td`,{class:`bar`,children:a(`span`,{style:{width:`${(e.cells[0]?.value??0)/f*100}%`}})}),p(e.cells)]},e.key))}),i&&a(`tfoot`,{children:a(`tr`,{children:[a(`th`,{scope:`row`,children:k(`table.total`)}),s&&a(`td`,{}),p(i)]})})]}),r.length>c&&a(y,{small:!0,class:`more`,onClick:()=>l(c+lc),children:k(`table.more`,{count:r.length-c})})]})}
var Z=`target`
,el={value:null,text:``}
;function tl({view:e,layout:t,half:r}){let{selection:o,table:s}=e.data
,{group:c}=o
,{groups:l,filters:u}=e.tab
,d=k(c===`tag`?`table.tagged`:t.title)
,f=t.columns.filter(e=>e!==`turned_away`||c!==`queue`)
,p=s.rows.some(t=>e.targetOf(t)!==null)
,m=f.flatMap(e=>e===`service_level`&&p?[e,Z]:[e])
,h=s.rows.filter(e=>f.some(t=>e.metrics[t])).map(t=>{let{id:r=``}=t
,a=u.includes(c)&&s.rows.length>1
;return{key:r,name:t.name?i(r,t.name):ic(c,r),href:a?`?${J({...n.value,[c]:r})}`:void 0,cells:m.map(n=>n===Z?il(e,t):e.cell(n,t,nl(e,r),e.targetOf(t)))}})
;if(F(c)){let t=m.map(t=>t===Z?el:rl(e,t))
;t.some(({value:e})=>e)&&h.push({key:``,name:k(`table.remainder.${c}`),cells:t})
}let g=t=>F(c)?e.cell(t,e.data.total,{}):e.cell(t,s.total,{of:c})
,_=m.map(e=>e===Z?el:g(e))
,ee=[...m,ss].flatMap(e=>[`-${e}`,e])
,te=t===e.tab.tables[0]?`sort`:`sort${e.tab.tables.indexOf(t)+1}`
,y=t.title===`table.time`&&[`service`,`queue`,`channel`].some(e=>e in o.filters)
,ne=[(c===`tag`||c===`missed_deadline`)&&k(`table.overlap`),c===`tag`&&!o.filters.tag&&k(`table.without.tag`)]
;return a(sc,{title:d,half:r,note:ne.filter(Boolean).join(` `),controls:l.length>1&&a(cc,{label:k(`by`),value:K([c,...l],n.value.by),options:l.map(e=>[e,k(`one.${e}`)]),onChange:e=>v({by:e})}),children:h.length?a(dc,{label:d,name:k(`one.${c}`),columns:m.map(t=>t===Z?{key:t,title:k(Z)}:e.column(t)),rows:h,total:h.length>1?_:void 0,sort:{order:K(ee,n.value[te]),onOrder:e=>v({[te]:e})},bars:t.bars}):a(`p`,{children:k(y?`table.noTime`:`table.empty`)})})}
function nl({data:{selection:e}},t){let n=e.group===`tag`?e.filters.tag?.split(`,`)??[]:[]
;return{[e.group]:[...new Set([...n,t])].join()}}
function rl(e,t){if(e.kind(t)!==`count`||e.data.total.metrics[t]==null)return el;let n=ii(t,e.data.total,e.data.table)
;return{value:n,text:M(n,`count`)}}
function il(e,t){let n=e.targetOf(t)
;if(n===null)return{value:n,text:``};let r=M(t.service_level_ms??null,`duration`)
;return{value:n,text:k(`target.within`,{target:tr(n,`ratio`),time:r})}}
var al={up:[`replies_in_time`,`service_level`,`csat`,`mean_score`,`survey_response_rate`,`acceptance_rate`,`bot_containment`],down:[`first_reply_time`,`asa`,`average_wait`,`longest_wait`,`abandon_rate`,`aht`,`first_response_time`,`response_time`,`resolution_time`]}
;function ol({view:e}){return a(`dl`,{class:`report-tiles`,children:e.tab.tiles.map(t=>a(cl,{view:e,metric:t},t))})}
var sl=e=>e.split(/( \D+)/).map((e,t)=>t%2?a(`small`,{children:e},t):e)
;function cl({view:e,metric:t}){let{title:n,definition:r}=e.column(t)
,i=e.cell(t,e.data.total,e.totalScope)
,o=e.kind(t)
,s=t===`service_level`&&e.target!==null&&tr(e.target,o)
;return a(`div`,{class:i.heat,"data-metric":t,children:[a(`dt`,{children:a(oc,{definition:r,children:n})}),a(`dd`,{class:`big`,children:a(uc,{cell:i,children:o===`duration`?a(`span`,{children:sl(i.text)}):i.text})}),a(`dd`,{children:t===`backlog`?k(`backlog.oldest`,{time:e.cell(`oldest_wait`,e.data.total,{}).text}):a(ll,{metric:t,current:i.value,previous:e.data.previousTotal?.metrics[t]??null,kind:o})}),s&&a(`dd`,{children:k(i.heat?`target.below`:`target.is`,{target:s})})]})}
function ll({metric:e,current:t,previous:n,kind:r}){if(n===null||n===0&&r===`count`&&t!==0)return a(C,{children:k(`change.none`)});let{direction:i,amount:o=``,isPoints:s}=nr(t,n,r)??{}
;if(i===`same`)return a(C,{children:k(`change.same`)});let c=i&&function(e,t){return al[t].includes(e)?`better`:al[t===`up`?`down`:`up`].includes(e)?`worse`:void 0}(e,i)
;return a(C,{children:[i&&a(`b`,{class:c,title:c&&k(`change.${c}`),children:[a(`span`,{"aria-hidden":`true`,children:i===`up`?`↑`:`↓`}),a(`span`,{class:`unseen`,children:k(`change.${i}`)}),` `,s?k(`change.points`,{amount:o}):o,c&&a(`span`,{class:`unseen`,children:[` (`,k(`change.${c}`),`)`]})]}),` `,k(`change.from`,{value:M(n,r)})]})}
var ul=T(async()=>(await b(async()=>{let{Unanswered:e}=await import(`./parts-Unanswered.js`)
;return{Unanswered:e}},__vite__mapDeps([8,1,2,9]),import.meta.url)).Unanswered)
,dl=T(async()=>(await b(async()=>{let{Comments:e}=await import(`./parts-Comments.js`)
;return{Comments:e}},__vite__mapDeps([10,1,2,11]),import.meta.url)).Comments)
,eu=9e5
,tu=({total:e})=>W.columns.some(t=>e.metrics[t])
;function nu({view:e,isBusy:t}){let{data:n,tab:r}=e
,i=!r.activity.some(e=>n.total.metrics[e])
;return a(`div`,{class:`report-body`,"aria-busy":t,children:[a(iu,{data:n}),i?a(Q,{title:k(`empty.title`),text:k(n.selection.tab===`bots`?`empty.bots`:`empty.text`)}):a(ru,{view:e},n.selection.tab)]})}
function ru({view:e}){let{volume:t,trends:n,heatMap:r,tables:i,breakdowns:o}=e.tab
,{selection:s,total:c,backlog:l}=e.data
,u=Object.keys(c.breakdowns.action_outcomes??{}).length>0
,d=n.length&&!t?1:0
,f=o.slice(d).filter(e=>!e.startsWith(`bot_`)&&(e!==`action_outcomes`||u))
,p=s.tab===`satisfaction`
;return a(C,{children:[s.tab===`bots`&&a(C,{children:[a(O,{view:e,metric:`bot_results`,half:!1}),a(`p`,{class:`report-notice`,children:k(`bots.closed`,{closed:e.cell(`bot_conversations`,c,e.totalScope).text})})]}),a(ol,{view:e}),t&&a(an,{view:e,volume:t}),n.length>0&&a(rn,{view:e}),o.slice(0,d).map(t=>a(O,{view:e,metric:t,half:!0},t)),s.tab===`overview`&&!!l?.total.waiting&&a(tn,{view:e,backlog:l}),i.filter(t=>t!==W||tu(e.data)).map(t=>a(tl,{view:e,layout:t,half:p},t.title)),r&&a(nn,{view:e,metrics:r}),f.map(t=>a(O,{view:e,metric:t,half:p||f.length>1},t)),Object.keys(c.breakdowns.bot_lookups??{}).length>0&&a(C,{children:[a(O,{view:e,metric:`bot_lookups`,half:!1}),a(ul,{selection:s})]}),s.tab===`satisfaction`&&!!c.metrics.survey_answers&&a(dl,{selection:s},J(q(s)))]})}
function iu({data:{selection:e,previous:t,series:n,backlog:r,now:i}}){let{range:o,zone:s}=e
,c=rr(o,s)
,l=n.as_of?Date.parse(n.as_of):null
,u=l===null?``:ir(l,s)
,d=Date.parse(n.to)
,f=l!==null&&l<d&&i-l>eu
;return a(C,{children:[a(`p`,{class:`report-period soft small-text`,children:[a(`span`,{children:t?k(`period.compared`,{period:c,previous:rr(t,s)}):c}),a(`span`,{children:[u&&k(`period.asOf`,{time:u}),` `,ao(Date.parse(n.from),d,i)&&k(`period.provisional`)]})]}),n.backfilling&&a(`p`,{class:`report-notice`,children:k(`backfilling`)}),ni(n.total)&&a(`p`,{class:`report-notice`,children:k(`uncounted`)}),r?.partial&&a(`p`,{class:`report-notice`,children:k(`backlog.partial`)}),f&&a(`p`,{class:`report-notice`,children:k(`delayed`,{time:u})})]})}
function Q({title:e,text:t,children:n}){return a(`div`,{class:`report-state`,role:`status`,children:[a(`h2`,{children:e}),a(`p`,{children:t}),n]})}
var au=`average_wait`
,ou=e=>e.includes(`longest_wait`)?[...e,au]:e
;function su(e){let{metrics:t}=e
;return t.longest_wait===0&&(t[au]??null)===null?{...e,metrics:{...t,longest_wait:null}}:e}
var cu=e=>({...e,total:su(e.total),rows:e.rows.map(su)})
,lu=6e4
;async function uu({filters:e,group:t}){let n=t=>ie(`GET /v1/statistics/backlog`,{query:{...e,...t},timeoutMs:lu})
;try{let[e,r]=await Promise.all([n({of:t}),F(t)?n({}):null])
;return{...r??e,rows:e.rows}}catch(e){if(e instanceof D)return null;throw e}}
async function du(e,t){let{range:n,zone:r,step:i,group:a}=e
,{tiles:o,activity:s,volume:c,trends:l,tables:u,breakdowns:d,heatMap:f,tilesFromTable:p}=G[e.tab]
,m=da(n,t,r)
,h=async(t,n)=>{let r={...q(e),...n,metrics:[...new Set(ti(ou(t)))].join()}
;return function(e,t){let n=n=>ri(e.total)||(t?ni(n):ri(n))?{...n,metrics:{...n.metrics,...Object.fromEntries(ur.map(e=>[e,null]))}}:n
;return{...e,total:n(e.total),rows:e.rows.map(n)}}(cu(await ie(`GET /v1/statistics`,{query:r,timeoutMs:lu})),`from`in n)}
,g=[...o,...s,...d]
,_=u.flatMap(e=>e.columns)
,ee=[...l,...c?.bars??[],...c?.more??[],...c?.line?[c.line]:[]]
,[te,v,y,ne,b,x]=await Promise.all([h([...g,..._],{of:a}),h([...g,...ee,...F(a)?_:[]],{step:i}),m?h([...o,...l],{...m,step:i}):null,m&&p?h(o,{...m,of:a}):null,f?h(f,{step:`weekday_hour`}):null,o.includes(`backlog`)?uu(e):null])
,S=e=>x?ai(e,x,t):e
,re=S(te)
,[ae,oe]=p?[re.total,ne?.total]:[S(v).total,y?.total]
;return{selection:e,now:t,previous:m,table:re,series:v,previousSeries:y,weekdays:b,backlog:x,total:ae,previousTotal:oe}}
var ed=[`conversations`,`participants`,`intervals`,`chat_session_fact`]
,td={csv:`CSV`,parquet:`Parquet`}
;async function nd(e,t){let n=()=>Promise.reject(new D(0))
,r={Authorization:`Bearer ${ot.peek()?.token}`}
,i=await fetch(new URL(e,dt),{headers:r}).catch(n)
;if(!i.ok)throw new D(i.status,await i.json().catch(()=>null));let a=URL.createObjectURL(await i.blob().catch(n))
;Object.assign(document.createElement(`a`),{href:a,download:t}).click(),setTimeout(()=>URL.revokeObjectURL(a),6e4)
}
function rd({selection:e,run:t}){let{range:n,zone:r,group:i,step:s,filters:c}=e
,l=(e,r,i,o)=>a(`div`,{class:`row`,children:[a(`span`,{class:`grow`,children:e}),Object.entries(td).map(([s,c])=>{let l=`${i}?${J({...o,format:s,bom:s===`csv`?`true`:``})}`
,u=()=>nd(l,`${r}_${n.from}_${n.to}.${s}`)
;return a(y,{small:!0,"aria-label":`${e}: ${c}`,onClick:()=>t(u),children:c},s)})]},r)
,u=(t,n,r)=>l(t,`report-by-${n}`,`v1/statistics`,{...q(e),...r})
,d={from:n.from,to:n.to,zone:r,unit:c.unit}
;return a(o,{label:k(`download`),icon:ne,worded:!0,children:[a(`p`,{children:k(`download.report`)}),u(k(`download.table`,{dimension:k(`one.${i}`)}),i,{of:i}),u(k(`download.series`),s,{step:s}),E.value&&a(`p`,{children:k(`download.datasets`)}),E.value&&ed.map(e=>l(k(`download.${e}`),e,`v1/statistics/export`,{...d,dataset:e}))]})}
var $=e=>v(e,{step:!0})
,id=[Intl.DateTimeFormat().resolvedOptions().timeZone,`UTC`,...Intl.supportedValuesOf(`timeZone`)]
;function ad({selection:e,defaultZone:t}){let{tab:n,zone:r,time:i,threshold:o,filters:s}=e
,c=new Set([t,...id,r])
;return a(`div`,{class:`report-filters`,role:`group`,"aria-label":k(`filters`),children:[a(od,{selection:e}),G[n].filters.map(e=>a(sd,{dimension:e,filters:s},e)),Object.keys(s).length>0&&a(y,{small:!0,bare:!0,onClick:()=>$(Object.fromEntries(oo.map(e=>[e,``]))),children:k(`filters.clear`)}),a(`span`,{class:`grow`}),is(n)&&(n===`queues`||o)&&a(X,{label:k(`threshold`),value:o,isActive:o!==``,options:[[``,k(`threshold.configured`)],...rs.map(e=>[e,k(`threshold.within`,{time:M(e*1e3,`duration`)})])],onChange:e=>$({service_level:e})}),a(X,{label:k(`zone`),value:r,options:[...c].map(e=>[e,e.replaceAll(`_`,` `)]),onChange:e=>$({zone:e})}),a(cc,{label:k(`time`),value:i,options:[[`clock`,k(`time.clock`)],[`business`,k(`time.business`)]],onChange:e=>$({time:e})})]})}
function od({selection:{preset:e,range:t}}){let n={range:``,from:t.from,to:t.to}
,r=e=>a(`input`,{type:`date`,class:`field`,"aria-label":k(`range.${e}`),value:t[e],onChange:({currentTarget:{value:t}})=>si(t)&&v({...n,[e]:t})})
;return a(C,{children:[a(X,{label:k(`range`),value:e,options:[...sa,`custom`].map(e=>[e,k(`range.${e}`)]),onChange:e=>$(e===`custom`?n:{range:e,from:``,to:``,step:``})}),e===`custom`&&[r(`from`),r(`to`)]]})}
function sd({dimension:e,filters:t}){let n=t[e]??``
,r=e===`agent`&&!E.value?[]:ac(e,t.unit)
;if(e===`agent`&&E.value&&en.value){let i=r.map(t=>({value:t,label:ic(e,t),hint:t}))
;return a(ue,{label:k(`one.agent`),choices:i,chosen:ic(e,n),unit:t.unit,onChange:e=>$({agent:e})})}if(!n&&r.length<(e===`tag`?1:2))return null;let i=[...new Set([...r,n])].flatMap(t=>t?[[t,ic(e,t)]]:[])
;return i.sort(([,e],[,t])=>e.localeCompare(t)),a(X,{label:k(`one.${e}`),value:n,isActive:n!==``,options:[[``,k(`all.${e}`)],...i],onChange:t=>$({[e]:t})})}
var cd={count:`count`,milliseconds:`duration`,ratio:`ratio`,number:`decimal`}
,ld={abandon_rate:`abandoned`,transfer_rate:`transfers`}
,ud=class{constructor(e,t){this.data=e,this.tab=G[e.selection.tab],this.metrics=new Map([...t.metrics,...t.breakdowns].map(e=>[e.name,e])),this.target=lt(e.table.rows.map(e=>this.targetOf(e))),this.totalScope=this.tab.tilesFromTable?{of:e.selection.group}:{}
}
targetOf({service_level_target:e}){return e===void 0||this.data.selection.threshold?null:e/100}
kind(e){return ei(e)?e===`backlog`?`count`:`duration`:cd[this.metrics.get(e)?.unit??`number`]}
column(e){let t=ei(e)?k(`defined.${e}`):ln(e)||this.metrics.get(e)?.definition
;return{key:e,title:k(`metric.${e}`),definition:t}}
cell(e,t,n,r=this.target){let i=t?.metrics[e]??null
;return e===`oldest_wait`&&i!==null?{value:i,text:ct(i/1e3)}:{...this.linked(e,i,n),heat:e===`service_level`?ce(i,r):``}}
linked(e,t,n){let r=this.kind(e)
,i=ld[e]
,a=t!==null&&(t>0||r!==`count`&&!i)
,o=k(`metric.${e}`)
,s={metric:i??e,label:o,...q(this.data.selection),...n}
,c=a&&this.metrics.get(e)?.drill_down
;return{value:t,text:M(t,r),href:c?`${re({view:`all`})}&${J(s)}`:void 0}}
part(e,t,n){let r=`${k(`metric.${e}`)}: ${n}`
;return this.linked(e,this.data.total.breakdowns[e]?.[t]??0,{...this.totalScope,part:t,label:r})}
}
,dd=6e4
,ef=1e4
,tf=31
;function nf(){let e=ot.value
;return e?a(rf,{who:e},e.agent):a(d,{})}
function rf({who:e}){let n=at(()=>new te(e,{store:new oe(`sessionStorage`,`holdfast.reports.`),onFrame:()=>{},onConnect:()=>void t()}),[])
;ut(()=>(n.start(),()=>n.stop()),[]);
let r=S(!1)
,i=rt(()=>of(r,ie(`GET /v1/statistics/metrics`,{})),``)
;return a(x,{page:`reports`,socket:n,children:a(`main`,{class:`reports`,onClick:af,children:i.data.value?a(cf,{catalog:i.data.value}):a(C,{children:[a(`h1`,{children:k(`title`)}),i.problem.value?a(df,{problem:i.problem.value}):a(lf,{isRetrying:r.value})]})})})}
function af(e){let t=e.target.closest(`a`)?.getAttribute(`href`)
;if(!t?.startsWith(`?`)||e.ctrlKey||e.metaKey||e.shiftKey)return;e.preventDefault();
let r=Object.keys(n.value).map(e=>[e,``])
;v(Object.fromEntries([...r,...new URLSearchParams(t)]),{step:!0})
}
async function of(e,t){try{let n=await t
;return e.value=!1,n}catch(t){throw e.value=t instanceof D&&t.retryable,t}}
function sf(e){let t=S(!1)
,[n,r]=de(0)
,{data:i,problem:a}=rt(async()=>e.error?null:of(t,du(e,ae.now())),JSON.stringify(e),n)
,o=nt(null)
;return(i.value||a.value)&&(o.current=i.value),ut(()=>{let{series:n,now:a=0}=i.value??{}
,o=n&&Date.parse(n.to)>a-864e5
,s=B(e.range.from,e.range.to)<=tf
;if(!n?.backfilling&&!(o&&s))return;let c=setInterval(()=>document.hidden||t.peek()||r(e=>e+1),n?.backfilling&&s?ef:dd)
;return()=>clearInterval(c)},[i.value]),{loaded:o.current,isBusy:!i.value,problem:a.value,isRetrying:t.value}}
function cf({catalog:e}){let t=os(n.value,{zone:e.zone,now:ae.now(),isSupervisor:E.value})
,{loaded:r,isBusy:i,problem:o,isRetrying:s}=sf(t)
,c=le(uf)
,l=()=>t.error?a(Q,{title:k(`error.title`),text:k(`error.${t.error}`,{count:aa})}):o?a(df,{problem:o}):r?a(nu,{view:new ud(r,e),isBusy:i}):a(lf,{isRetrying:s})
,u=[r&&s&&k(`retrying`),c.error.value&&k(`download.failed`,{reason:c.error.value})]
;return a(C,{children:[a(`header`,{children:[a(`h1`,{children:k(`title`)}),a(`nav`,{class:`report-tabs`,"aria-label":k(`title`),children:ns(E.value).map(e=>a(`a`,{href:`?${J({...n.value,tab:e})}`,"aria-current":e===t.tab?`page`:void 0,children:k(e===`agents`&&!E.value?`tab.own`:`tab.${e}`)},e))}),a(`span`,{class:`soft`,role:`status`,children:c.busy.value&&k(`download.busy`)}),e.sample&&a(`span`,{class:`chip`,children:k(`sample`)}),!t.error&&a(rd,{selection:t,run:c.run})]}),a(ad,{selection:t,defaultZone:e.zone}),u.some(Boolean)&&a(`p`,{class:`report-notice`,role:`alert`,children:u.filter(Boolean).join(` `)}),l()]})}
function lf({isRetrying:e}){return a(`p`,{class:`report-state`,role:`status`,children:k(e?`retrying`:`loading`)})}
function uf(e){return e.status===403?k(`error.forbidden`):e.code===`malformed_query`?k(`error.query`,{detail:_(e.detail??``)}):et(e)}
function df({problem:e}){return e.code===`level_too_low`?a(Q,{title:k(`level.title`),text:k(`level.text`)}):a(Q,{title:k(`error.title`),text:uf(e.details),children:location.search&&a(`a`,{href:`?`,children:k(`error.reset`)})})}
export{cr as C,k as E,sr as S,lr as T,ia as _,oc as a,ar as b,ds as c,q as d,K as f,no as g,ao as h,sc as i,ec as l,rs as m,dc as n,tc as o,J as p,X as r,nc as s,nf as t,ls as u,or as v,M as w,tr as x,ir as y};