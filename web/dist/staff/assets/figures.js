const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./charts-Backlog.js`,`./shared.js`,`./shared.css`,`./Chart.js`,`./scales.js`,`./charts-Breakdown.js`,`./charts-HeatMap.js`,`./charts-Trends.js`,`./parts-Unanswered.js`,`./Unanswered.css`,`./parts-Comments.js`,`./Comments.css`]))=>i.map(i=>d[i])
;import{$r as e,Br as t,C as n,Cn as r,Cr as i,Dn as a,En as o,F as s,Ht as c,J as l,L as u,Lr as d,Mn as f,Nn as p,R as m,Rn as h,Rr as g,S as _,Tt as v,Ur as y,Ut as b,Vn as ee,Wn as te,X as ne,Xn as re,Xr as x,Z as ie,br as S,d as ae,fr as oe,ft as se,g as ce,ii as C,jn as le,lt as w,mr as T,mt as ue,ni as de,nr as et,nt as tt,pr as nt,pt as rt,qn as it,ri as at,st as ot,ti as st,tr as E,u as ct,ur as lt,wr as D,xr as ut,zn as dt}from"./shared.js";var en=w(async()=>(await d(async()=>{let{Backlog:e}=await import(`./charts-Backlog.js`)
;return{Backlog:e}},__vite__mapDeps([0,1,2,3,4]),import.meta.url)).Backlog)
,O=w(async()=>(await d(async()=>{let{Breakdown:e}=await import(`./charts-Breakdown.js`)
;return{Breakdown:e}},__vite__mapDeps([5,3,1,2,4]),import.meta.url)).Breakdown)
,tn=w(async()=>(await d(async()=>{let{HeatMap:e}=await import(`./charts-HeatMap.js`)
;return{HeatMap:e}},__vite__mapDeps([6,1,2,4]),import.meta.url)).HeatMap)
,nn=w(async()=>(await d(async()=>{let{Trend:e}=await import(`./charts-Trends.js`)
;return{Trend:e}},__vite__mapDeps([7,1,2,3,4]),import.meta.url)).Trend)
,rn=w(async()=>(await d(async()=>{let{Volume:e}=await import(`./charts-Trends.js`)
;return{Volume:e}},__vite__mapDeps([7,1,2,3,4]),import.meta.url)).Volume)
,an={title:`Reports`,sample:`Sample data`,"tab.overview":`Overview`,"tab.queues":`Queues`,"tab.agents":`Agents`,"tab.own":`My figures`,"tab.bots":`Bots`,"tab.channels":`Channels`,"tab.satisfaction":`Satisfaction`,"tab.tags":`Tags`,filters:`Filters`,"filters.clear":`Clear filters`,range:`Period`,"range.today":`Today`,"range.yesterday":`Yesterday`,"range.7d":`Last 7 days`,"range.30d":`Last 30 days`,"range.90d":`Last 90 days`,"range.week":`This week`,"range.last_week":`Last week`,"range.month":`This month`,"range.last_month":`Last month`,"range.year":`This year`,"range.custom":`Custom period`,"range.from":`First day`,"range.to":`Last day`,zone:`Time zone`,time:`Time basis`,"time.clock":`Clock time`,"time.business":`Business hours`,step:`Interval`,"step.15m":`By 15 minutes`,"step.hour":`By hour`,"step.day":`By day`,"step.week":`By week`,"step.month":`By month`,threshold:`Service level threshold`,"threshold.configured":`Configured threshold`,"threshold.within":`Answered within {time}`,by:`Group by`,"one.unit":`Unit`,"one.service":`Service`,"one.queue":`Queue`,"one.channel":`Channel`,"one.agent":`Agent`,"one.bot":`Bot`,"one.tag":`Tag`,"one.missed_deadline":`Missed deadline`,"all.unit":`All units`,"all.service":`All services`,"all.queue":`All queues`,"all.channel":`All channels`,"all.agent":`All agents`,"all.bot":`All bots`,"all.tag":`All tags`,"all.missed_deadline":`All deadlines`,"name.web":`Web chat`,"name.none":`None`,"name.other":`Other`,"name.first":`First reply`,"name.next":`Next reply`,"name.idle":`Inactivity`,"name.no_answer":`Missed offers`,"name.external_work":`Work in another system`,"period.compared":`{period}, compared with {previous}.`,"period.asOf":`Data as of {time}.`,"period.provisional":`The last 15 minutes are provisional.`,"change.up":`up`,"change.down":`down`,"change.better":`better`,"change.worse":`worse`,"change.same":`No change`,"change.points":`{amount} pts`,"change.from":`from {value}`,"change.none":`No earlier figure`,target:`Target`,"target.is":`Target {target}`,"target.within":`{target} in {time}`,"target.below":`Below the {target} target`,"target.missed":`below target`,"chart.table":`Table`,"chart.image":`Chart: {title}. The Table button shows its figures.`,"chart.provisional":`provisional`,"chart.metric":`Metric of the trend`,"chart.trend":`Trend`,"chart.previous":`Previous period`,"chart.volume":`Queue volume`,"chart.bots":`Bot outcomes`,"chart.time":`Agent time`,"chart.cumulative":`Cumulative share`,"comments.title":`Survey comments`,"comments.score":`Score {score}`,"comments.loading":`Loading comments…`,"comments.none":`No comments in these ratings.`,"comments.read":{one:`From the newest rating`,other:`From the newest {count} ratings`},"comments.more":`Read older ratings`,"heat.title":`By weekday and hour`,"heat.metric":`Metric of the heat map`,"heat.day":`Day`,"heat.peak":`Highest: {value}, {day} {hour}`,"heat.low":`Lowest: {value}, {day} {hour}`,"part.wait_histogram":`Wait`,"part.dispositions":`Outcome`,"part.survey_scores":`Score`,"part.bot_lookups":`Outcome`,"name.lookup.offered":`Articles offered`,"name.lookup.answered":`Answer generated`,"name.lookup.fallback":`Model failed, articles offered`,"name.lookup.helpful":`Helped`,"name.lookup.not_found":`Nothing found`,"name.lookup.declined":`Model declined`,"name.lookup.rejected":`Did not help`,"unanswered.title":`Unanswered questions`,"unanswered.note":`The latest 200, filtered only by unit, service and channel`,"unanswered.none":`There are none in this period.`,"unanswered.near":`Nearest article: {title}`,"unanswered.far":`No similar article`,"unanswered.open":`Open the conversation`,"unanswered.improve":`Add to this article`,"unanswered.write":`Write an article`,"unanswered.download":`Download questions`,"bots.all":`Includes conversations that are still open.`,"bots.closed":`Containment and handovers below cover closed conversations only ({closed}). Handovers that are still open are missing, so containment is too high until they close.`,"name.result.solved":`Solved`,"name.result.agent":`Handed over by the bot`,"name.result.handed_over":`Handed over after silence`,"part.bot_results":`Result`,"part.not_ready_reasons":`Reason`,"table.total":`Total`,"table.more":`Show more ({count} remaining)`,"table.count":`Count`,"table.duration":`Time`,"table.share":`Share`,"table.noDispositions":`An outcome counts as Other unless its service lists it. An admin can add the codes in the console, in the service’s Outcomes setting.`,"table.empty":`Nothing was recorded in this period.`,"table.queues":`Queue performance`,"table.agents":`Agent performance`,"table.time":`Time by state`,"table.bots":`Bot performance`,"table.channels":`Channel performance`,"table.satisfaction":`Satisfaction in detail`,"table.tags":`Closed conversations`,"table.overlap":`A conversation counts in every row that applies, so rows can add up to more than the total.`,"table.remainder.queue":`No queue`,"table.remainder.agent":`Unassigned or bot`,"table.without.tag":`Conversations without a tag count in the tiles, but not in this table.`,"table.tagged":`Tagged conversations`,"table.noTime":`Agent time belongs to no service, queue or channel. Clear those filters to see it.`,download:`Download`,"download.report":`This report`,"download.table":`{dimension} table`,"download.series":`Over time`,"download.datasets":`Raw data for this period and unit`,"download.conversations":`Conversations`,"download.participants":`Participants`,"download.intervals":`Quarter-hour intervals`,"download.chat_session_fact":`Info Mart chat sessions`,"download.busy":`Preparing the file…`,"download.failed":`The download failed. {reason}`,loading:`Loading the report…`,retrying:`The server cannot provide the report right now. This page keeps trying.`,backfilling:`Earlier conversations are still being added, newest first, so figures may be too low. This page refreshes automatically.`,delayed:`Figures are delayed: nothing after {time} is included. If this continues, tell your administrator.`,"empty.title":`No activity in this period`,"empty.text":`Choose a longer period or fewer filters. New conversations appear within a few minutes.`,"empty.bots":`No customer wrote to a bot. Choose a longer period or fewer filters.`,"level.title":`Reports are not enabled yet`,"level.text":`Ask an administrator to add a [reports] section to the configuration once all nodes are upgraded. Earlier conversations are then included automatically.`,"error.title":`This report cannot be shown`,"error.reset":`Open the default report`,"error.dates":`The link has an invalid date. Choose a period above.`,"error.reversed":`The last day is before the first day. Change one of the dates.`,"error.long":`A report covers at most {count} days. Choose a shorter period.`,"error.zone":`The link has an unknown time zone. Choose a time zone above.`,"error.forbidden":`You do not have access to these figures. Supervisors see their units, and agents see their own work.`,"error.query":`Choose a shorter period or fewer filters. The server reported: {detail}`,uncounted:`Received, Resolved and First reply omit conversations from before storage level 6. To add those that were not erased, an administrator raises the level and runs “holdfast statistics rebuild”.`,"chart.received":`Received and resolved`,"table.chats":`Live chats`,"table.traffic":`Messages and queues`,"backlog.ages":`Backlog by age`,"backlog.places":`Where customers wait`,"backlog.now":`Now, whatever the period`,"backlog.place":`List`,"backlog.queued":`In a queue`,"backlog.inbox":`In the inbox`,"backlog.snoozed":`Snoozed`,"backlog.follow_up":`Follow-up`,"backlog.oldest":`Oldest wait: {time}`,"backlog.partial":`The backlog is incomplete, because a list is too long to count or a node does not respond.`,"defined.backlog":`Customers who wait for an answer now: in a queue, in the inbox, snoozed or as a follow-up.`,"defined.oldest_wait":`The longest wait in the backlog, in clock time.`,"metric.received":`Received`,"metric.resolved":`Resolved`,"metric.first_reply_time":`First reply`,"metric.backlog":`Backlog now`,"metric.oldest_wait":`Oldest wait`,"table.inbox":`Inbox`,"metric.inbox_replies":`Replies`,"metric.replies_in_time":`Replies in time`,"metric.inbox_late":`Missed targets`,"metric.inbox_reply_time":`Reply time`,"metric.started":`Conversations`,"metric.closed":`Closed`,"metric.follow_ups":`Needed follow-up`,"metric.turned_away":`Turned away`,"metric.offered":`Offered`,"metric.answered":`Answered`,"metric.abandoned":`Abandoned`,"metric.timed_out":`Timed out`,"metric.flow_out":`Flow-out`,"metric.service_level":`Service level`,"metric.abandon_rate":`Abandon rate`,"metric.asa":`Speed of answer`,"metric.average_wait":`Average wait`,"metric.longest_wait":`Longest wait`,"metric.time_to_abandon":`Time to abandon`,"metric.first_response_time":`First response`,"metric.agent_first_response_time":`Response after accepting`,"metric.response_time":`Response time`,"metric.resolution_time":`Resolution time`,"metric.missed_deadlines":`Missed deadlines`,"metric.handled":`Handled`,"metric.aht":`Handle time`,"metric.wrap_up_time":`Wrap-up`,"metric.offers_missed":`Offers missed`,"metric.acceptance_rate":`Acceptance rate`,"metric.transfer_rate":`Transfer rate`,"metric.signed_in_time":`Signed in`,"metric.busy_time":`Busy`,"metric.available_time":`Available`,"metric.not_ready_time":`Unavailable`,"metric.occupancy":`Occupancy`,"metric.concurrency":`Concurrency`,"metric.capacity_utilization":`Capacity used`,"metric.bot_conversations":`Bot conversations`,"metric.bot_contained":`Contained`,"metric.bot_handovers":`Handed over`,"metric.bot_containment":`Containment`,"metric.bot_messages":`Bot messages`,"metric.customer_messages":`Customer messages`,"metric.agent_messages":`Agent messages`,"metric.csat":`Satisfaction`,"metric.mean_score":`Mean score`,"metric.survey_answers":`Ratings`,"metric.survey_satisfied":`Satisfied`,"metric.survey_response_rate":`Response rate`,"metric.wait_histogram":`Wait before answer`,"metric.dispositions":`Outcomes`,"metric.survey_scores":`Scores`,"metric.bot_lookups":`Article lookups`,"metric.bot_results":`Bot results`,"metric.not_ready_reasons":`Unavailable by reason`}
,k=g(an,{de:()=>d(()=>import(`./reports-de.js`),[],import.meta.url)})
,on=e=>e in an
,sn=Object.keys(an).flatMap(e=>e.match(/^metric\.(.*)/)?.[1]??[])
,cn=g(Object.fromEntries(sn.map(e=>[e,``])),{de:()=>d(()=>import(`./reports-definitions-de.js`),[],import.meta.url)})
,ln=6e4
,A=36e5
,un=new Map
;function dn(e,n){let r=`${t.value} ${JSON.stringify(n)}`
;return un.has(r)||un.set(r,new e(t.value,n)),un.get(r)}
var j=(e,t,n={})=>dn(Intl.NumberFormat,{minimumFractionDigits:t,maximumFractionDigits:t,...n}).format(e)
;function M(e,t){return e===null?`–`:t===`duration`?tt(e/1e3):t===`ratio`?j(e,1,{style:`percent`}):j(e,t===`count`?0:2)}
function er(e,t){if(t===`ratio`)return j(e,0,{style:`percent`});if(t===`duration`&&e>=ln){let[t,n]=e>=A?[`hours`,A]:[`minutes`,ln]
;return i(`wait.${t}`,{count:j(e/n,0,{maximumFractionDigits:+(e<10*n)})})}return t===`duration`?M(e,t):j(e,0,e<1e4?{}:{notation:`compact`})}
function tr(e,t,n){if(e===null||t===null)return null;let r=n===`count`||n===`duration`
,i=e-t
;if(r&&t===0&&i!==0)return null;let a=e=>r?M(e&&e/t,`ratio`):n===`ratio`?j(e*100,1):j(e,2)
,o=a(Math.abs(i))
;return{direction:o===a(0)||M(e,n)===M(t,n)?`same`:i>0?`up`:`down`,amount:o,isPoints:n===`ratio`}}
var N=(e,t)=>dn(Intl.DateTimeFormat,{timeZone:e,...t})
,P={day:`numeric`,month:`short`}
;function nr({from:e,to:t},n){return(e.includes(`T`)?N(n,{...P,...D}):N(`UTC`,{...P,year:`numeric`})).formatRange(new Date(e),new Date(t))}
var rr=(e,t)=>N(t,{...P,...D}).format(e)
;function ir(e,t,n,r){if(n===`month`)return N(r,{month:`long`,year:`numeric`}).format(e);if(n===`week`)return N(r,P).formatRange(e,t-1);let i=n===`day`?{}:{...D,timeZoneName:`shortOffset`}
;return N(r,{weekday:`short`,...P,...i}).format(e)}
var ar=e=>N(`UTC`,D).format(e*A)
;function or(e){let t=N(`UTC`,{hour:`numeric`})
;return t.resolvedOptions().hour12?t.format(e*A):String(e).padStart(2,`0`)}
function sr(e,t,n,r){if(t===`month`)return N(n,{month:`short`,year:`numeric`}).format(e);let i=t===`hour`||t===`15m`?N(n,D).format(e):``
;return i&&(r||i!==ar(0))?i:N(n,P).format(e)}
var cr=e=>N(`UTC`,{weekday:`short`}).format(Date.UTC(2024,0,e))
,lr=[`received`,`resolved`,`first_reply_time`]
,ur=[`started`,`closed`,`classified`]
,dr=e=>e===`backlog`||e===`oldest_wait`
,ei=e=>[...e,...e.some(e=>lr.includes(e))?ur:[]].filter(e=>!dr(e))
;function ti({metrics:e}){let t=e.classified
;return t!=null&&t<(e.started??0)+(e.closed??0)}
var ni=e=>ti(e)&&!e.metrics.classified
,F=e=>e===`agent`||e===`queue`
,ri=(e,t,{rows:n})=>Math.max(0,(t.metrics[e]??0)-n.reduce((t,n)=>t+(n.metrics[e]??0),0))
;function ii(e,t,n){let r=(e,t)=>{let r=t?.oldest_since?Math.max(0,n-Date.parse(t.oldest_since)):null
;return{...e,metrics:{...e.metrics,backlog:t?.waiting??0,oldest_wait:r}}}
,[i,a]=[new Map(Object.entries(t.rows)),new Set(e.rows.map(({id:e})=>e))]
,o=[...i.keys()].filter(e=>!a.has(e)).map(e=>({id:e,metrics:{},breakdowns:{}}))
,s=[...e.rows,...o].map(e=>r(e,i.get(e.id??``)))
;return{...e,total:r(e.total,t.total),rows:s}}
var ai=6e4
,I=864e5
,L=e=>new Date(`${e}T00:00:00Z`)
,R=e=>new Date(e).toISOString().slice(0,10)
,oi=e=>/^[12]\d{3}-\d\d-\d\d$/.test(e)&&!Number.isNaN(+L(e))&&R(+L(e))===e
,z=(e,t)=>R(+L(e)+t*I)
,B=(e,t)=>(+L(t)-L(e))/I+1
,si=e=>z(e,-((L(e).getUTCDay()+6)%7))
;function V(e,t=0){let n=L(e)
;return R(Date.UTC(n.getUTCFullYear(),n.getUTCMonth()+t,1))}
var ci=e=>z(V(e,1),-1)
,li=new Map
;function ui(e){let t=`numeric`
,n={year:t,month:t,day:t,hour:t,minute:t}
,r=li.get(e)??new Intl.DateTimeFormat(`en-US`,{timeZone:e,hourCycle:`h23`,...n})
;return li.set(e,r),r}
function di(e){try{return ui(e),/^[a-z]/i.test(e)}catch{return!1}}
function ea(e,t){let n=ui(t).formatToParts(e)
,r=e=>Number(n.find(({type:t})=>t===e)?.value)
;return Date.UTC(r(`year`),r(`month`)-1,r(`day`),r(`hour`),r(`minute`))}
function ta(e,t){let n=ea(e,t)
;return{date:R(n),minutes:n%I/ai}}
function na(e,t,n){let r=+L(e)+t*ai
,i=e=>r-(ea(e,n)-e)
,a=i(r-I)
;return[a,i(r+I)].find(e=>ea(e,n)===r)??a}
var ra=e=>`${new Date(e).toISOString().slice(0,19)}Z`
,H=1100
,U=e=>t=>({from:z(t,1-e),to:t,back:{days:e}})
,ia={today:U(1),yesterday:e=>U(1)(z(e,-1)),"7d":U(7),"30d":U(30),"90d":U(90),week:e=>({from:si(e),to:e,back:{days:7}}),last_week:e=>U(7)(z(si(e),-1)),month:e=>({from:V(e),to:e,back:{months:1}}),last_month:e=>sa(V(e,-1),z(V(e),-1)),year:e=>({from:`${e.slice(0,4)}-01-01`,to:e,back:{months:12}})}
,aa=Object.keys(ia)
,oa=(e,t)=>ia[e](t)
;function sa(e,t){let n=B(e,t)
;return{from:e,to:t,back:e===V(e)&&t===ci(t)?{months:Math.round(n/30.44)}:{days:n}}}
function ca(e,t){return`days`in t?z(e,-t.days):z(V(e,-t.months),Number(e.slice(8))-1)}
function la({from:e,to:t,back:n},r,i){let{date:a,minutes:o}=ta(r,i)
;if(a<e)return null;let s={from:ca(e,n),to:z(e,-1)}
,c=ca(a,n)
;if(a>t||c>s.to)return s;let l=na(c,Math.max(15,Math.round(o/15)*15),i)
;return{from:ra(na(s.from,0,i)),to:ra(l)}}
var ua=[`15m`,`hour`,`day`,`week`,`month`]
,da={"15m":[1,0,2],hour:[1,2,14],day:[2,92,366],week:[8,366,H],month:[32,H,H]}
;function eo({from:e,to:t}){let n=B(e,t)
;return ua.filter(e=>n>=da[e][0]&&n<=da[e][2])}
var to=({from:e,to:t})=>ua.find(n=>B(e,t)<=da[n][1])??`month`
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
,uo={overview:{filters:W,groups:[`channel`],activity:[`started`,`closed`,`received`,`offered`,`inbox_replies`,`inbox_late`,`backlog`],tiles:ao,volume:co,trends:so,heatMap:[`received`,`first_reply_time`],tables:[lo],breakdowns:[]},queues:{filters:W,groups:[`queue`,`service`],activity:[`offered`,`answered`,`abandoned`,`turned_away`,`handled`,`inbox_replies`,`inbox_late`],tiles:[`offered`,`answered`,`service_level`,`asa`,`longest_wait`,`abandon_rate`],volume:{title:`chart.volume`,bars:[`answered`,`timed_out`,`abandoned`],more:[`offered`]},trends:[`service_level`,`offered`,`asa`,`longest_wait`,`abandon_rate`,`time_to_abandon`,`first_response_time`],heatMap:[`offered`,`service_level`,`asa`,`abandoned`],tables:[{title:`table.queues`,columns:[`offered`,`answered`,`abandoned`,`timed_out`,`flow_out`,`turned_away`,`follow_ups`,`service_level`,`asa`,`longest_wait`,`abandon_rate`,`first_response_time`,`aht`,`missed_deadlines`]},G],breakdowns:[`wait_histogram`]},agents:{filters:[...W,`agent`],groups:[`agent`],activity:[`received`,`handled`,`signed_in_time`,`inbox_replies`,`inbox_late`,`backlog`],tiles:ao,volume:{title:`chart.time`,bars:[`busy_time`,`available_time`,`not_ready_time`]},trends:[`resolved`,`first_reply_time`,`handled`,`aht`,`wrap_up_time`,`response_time`,`acceptance_rate`,`occupancy`],tables:[{title:`table.agents`,columns:[...oo,`survey_answers`],bars:!0},{title:`table.chats`,columns:[`handled`,`aht`,`wrap_up_time`,`agent_first_response_time`,`response_time`,`acceptance_rate`,`offers_missed`,`transfer_rate`,`missed_deadlines`]},{title:`table.time`,columns:[`signed_in_time`,`busy_time`,`available_time`,`not_ready_time`,`occupancy`,`concurrency`,`capacity_utilization`]},G],breakdowns:[`not_ready_reasons`,`dispositions`]},bots:{filters:[`unit`,`service`,`channel`,`bot`],groups:[`bot`],tilesFromTable:!0,activity:[`bot_conversations`,`bot_messages`],tiles:[`bot_conversations`,`bot_containment`,`bot_contained`,`bot_handovers`,`bot_messages`,`csat`],volume:{title:`chart.bots`,bars:[`bot_contained`,`bot_handovers`]},trends:[`bot_containment`,`bot_conversations`],tables:[{title:`table.bots`,columns:[`bot_conversations`,`bot_contained`,`bot_handovers`,`bot_containment`,`bot_messages`,`csat`,`survey_answers`]}],breakdowns:[`bot_results`,`survey_scores`,`bot_lookups`]},channels:{filters:W,groups:[`channel`],activity:[`started`,`closed`,`offered`,`customer_messages`,`inbox_replies`,`inbox_late`,`backlog`],tiles:ao,volume:co,trends:[...so,`first_response_time`,`response_time`,`resolution_time`,`service_level`],tables:[lo,{title:`table.traffic`,columns:[`started`,`customer_messages`,`agent_messages`,`service_level`,`first_response_time`,`response_time`,`resolution_time`]},G],breakdowns:[]},satisfaction:{filters:[...W,`agent`,`tag`],groups:[`queue`,`agent`,`channel`,`service`],activity:[`closed`],tiles:[`csat`,`mean_score`,`survey_answers`,`survey_satisfied`,`survey_response_rate`,`closed`],trends:[`csat`,`mean_score`,`survey_response_rate`],tables:[{title:`table.satisfaction`,columns:[`csat`,`mean_score`,`survey_answers`,`survey_response_rate`],bars:!0}],breakdowns:[`survey_scores`,`dispositions`]},tags:{filters:[...W,`tag`,`missed_deadline`],groups:[`tag`,`missed_deadline`],activity:[`closed`],tiles:[`closed`,`average_wait`,`response_time`,`aht`,`resolution_time`,`csat`],trends:[],tables:[{title:`table.tags`,columns:[`closed`,`average_wait`,`first_response_time`,`response_time`,`aht`,`resolution_time`,`csat`,`survey_answers`],bars:!0}],breakdowns:[`dispositions`]}}
,K=uo
,es=e=>e?Object.keys(uo):[`agents`,`satisfaction`]
,ts=[`5`,`10`,`15`,`20`,`30`,`45`,`60`,`90`,`120`,`180`,`300`,`600`]
,q=(e,t)=>e.find(e=>e===t)??e[0]
,ns=e=>K[e].tiles.includes(`service_level`)
;function rs({from:e,to:t}){return!oi(e)||!oi(t)?`dates`:t<e?`reversed`:B(e,t)>1100?`long`:null}
function is(e,t){let n=q(es(t.isSupervisor),e.tab)
,r=e.zone??t.zone
,i=ta(t.now,di(r)?r:`UTC`).date
,{from:a=e.to,to:o=i}=e
,s=a?`custom`:q([`7d`,...aa],e.range)
,c={from:a??i,to:o,back:{days:1}}
,l=a?rs(c):null
,u=s===`custom`?l?c:sa(c.from,o):oa(s,i)
,d=K[n].filters.filter(n=>e[n]&&(t.isSupervisor||n!==`agent`))
;return{tab:n,preset:s,range:u,zone:r,step:q([to(u),...eo(u)],e.step),group:q(t.isSupervisor?K[n].groups:[`agent`,...K[n].groups],e.by),time:q([`clock`,`business`],e.time),threshold:ns(n)?q([``,...ts],e.service_level):``,filters:Object.fromEntries(d.map(t=>[t,e[t]])),error:di(r)?l:`zone`}}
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
;return on(t)?k(t):S(e)}
var cs=[`none`,`other`,`no_answer`,`external_work`]
,ls=e=>cs.includes(e)?X(e):S(e)
,us=e=>on(`name.result.${e}`)?X(`result.${e}`):ls(e)
,ds=e=>X(`lookup.${e}`)
,ec={unit:e=>S(e,p.value?.units.find(({unit:t})=>t===e)?.title),service:te,queue:ee,channel:e=>e===`web`&&!le(e)?X(e):f(e),agent:a,bot:e=>S(e,a(e)),tag:it,missed_deadline:X}
,tc=(e,t)=>ec[e](t)
;function nc(e,t){let{units:n=[],services:r=[],queues:i=[],channels:a=[],agents:o=[],tags:s=[]}=p.value??{}
,c=e=>!t||(`unit`in e?e.unit===t:e.units.includes(t))
;return{unit:()=>n.map(e=>e.unit),service:()=>r.filter(c).map(e=>e.service),queue:()=>i.filter(c).map(e=>e.queue),channel:()=>[`web`,...a.map(e=>e.channel)],agent:()=>o.filter(c).map(e=>e.agent),bot:()=>[],tag:()=>s.filter(c).map(e=>e.tag),missed_deadline:()=>[]}[e]()}
function rc({definition:e,onClick:t,children:n}){let r=st()
,[i,a]=de(!1)
,s=()=>a(!0)
,c=()=>a(!1)
,l=u({isOpen:i,side:`above`,gap:0})
;return at(()=>{if(!i)return;let e=new AbortController
;return addEventListener(`keydown`,({key:e})=>e===`Escape`&&c(),{signal:e.signal}),addEventListener(`scroll`,l.place,{signal:e.signal,capture:!0}),()=>e.abort()},[i]),!e&&!t?o(C,{children:n}):o(`span`,{onPointerEnter:s,onPointerLeave:c,children:[o(`button`,{ref:l.anchor,type:`button`,class:`term ${t?`sorts`:``}`,"aria-describedby":e&&r,onFocus:s,onBlur:c,onClick:t??s,children:n}),e&&o(`span`,{ref:l.box,id:r,role:`tooltip`,popover:`manual`,children:e})]})}
function ic({title:e,definition:t,note:n,controls:r,half:i,children:a}){let s=st()
;return o(`section`,{class:`report-card ${i?`half`:``}`,"aria-labelledby":s,children:[o(`header`,{children:[o(`h2`,{id:s,children:o(rc,{definition:t,children:e})}),o(`p`,{class:`grow soft small-text`,children:n}),r]}),a]})}
function Z({label:e,value:t,options:n,onChange:r,isActive:i}){return o(`select`,{class:`field ${i?`active`:``}`,"aria-label":e,title:e,value:t,onChange:({currentTarget:e})=>r(e.value),children:n.map(([e,t])=>o(`option`,{value:e,children:t},e))})}
function ac({label:e,value:t,options:n,onChange:r}){let i=st()
;return o(`fieldset`,{class:`switch`,"aria-label":e,children:n.map(([e,n])=>o(`label`,{children:[o(`input`,{type:`radio`,name:i,checked:e===t,onChange:()=>r(e)}),n]},e))})}
var oc=100
;function sc({cell:{text:e,href:t,heat:n},children:i=e}){return o(t?`a`:`span`,{class:`value ${n??``}`,href:t,children:[n&&o(r,{size:`small`}),i,n&&o(`span`,{class:`unseen`,children:[`, `,k(`target.missed`)]})]})}
function cc({label:e,name:t,columns:n,rows:r,total:i,sort:a,bars:s}){let[l,u]=de(oc)
,d=a?os(r,n,a.order):r
,f=r.reduce((e,{cells:t})=>Math.max(e,t[0]?.value??0),1)
,p=e=>e.map((e,t)=>o(`td`,{"data-metric":n[t]?.key,children:o(sc,{cell:e})},t))
,m=({key:e,title:t,definition:n})=>{let r=a?.order===e?`ascending`:a?.order===`-${e}`?`descending`:void 0
;return o(`th`,{scope:`col`,"aria-sort":r,children:o(rc,{definition:n,onClick:a&&(()=>a.onOrder(function(e,t){let[n,r]=t===`name`?[t,`-${t}`]:[`-${t}`,t]
;return e===n?r:n}(a.order,e))),children:[t,r&&o(c,{size:`small`})]})},e)}
;return o(`div`,{class:`scroller`,role:`group`,"aria-label":e,tabIndex:0,children:[o(`table`,{class:s?`with-bars`:``,children:[o(`thead`,{children:o(`tr`,{children:[m({key:as,title:t}),s&&o(`td`,{}),n.map(m)]})}),o(`tbody`,{children:d.slice(0,l).map(e=>o(`tr`,{"data-id":e.key,children:[o(`th`,{scope:`row`,children:o(`bdi`,{children:e.href?o(`a`,{href:e.href,children:e.name}):e.name})}),s&&o(`td`,{class:`bar`,children:o(`span`,{style:{width:`${(e.cells[0]?.value??0)/f*100}%`}})}),p(e.cells)]},e.key))}),i&&o(`tfoot`,{children:o(`tr`,{children:[o(`th`,{scope:`row`,children:k(`table.total`)}),s&&o(`td`,{}),p(i)]})})]}),r.length>l&&o(v,{small:!0,class:`more`,onClick:()=>u(l+oc),children:k(`table.more`,{count:r.length-l})})]})}
var Q=`target`
,lc={value:null,text:``}
;function uc({view:e,layout:t,half:r}){let{selection:i,table:a}=e.data
,{group:s}=i
,{groups:c,filters:l}=e.tab
,u=k(s===`tag`?`table.tagged`:t.title)
,d=t.columns.filter(e=>e!==`turned_away`||s!==`queue`)
,f=a.rows.some(t=>e.targetOf(t)!==null)
,p=d.flatMap(e=>e===`service_level`&&f?[e,Q]:[e])
,m=a.rows.filter(e=>d.some(t=>e.metrics[t])).map(t=>{let{id:r=``}=t
,i=l.includes(s)&&a.rows.length>1
;return{key:r,name:t.name?S(r,t.name):tc(s,r),href:i?`?${Y({...n.value,[s]:r})}`:void 0,cells:p.map(n=>n===Q?tl(e,t):e.cell(n,t,dc(e,r),e.targetOf(t)))}})
;if(F(s)){let t=p.map(t=>t===Q?lc:el(e,t))
;t.some(({value:e})=>e)&&m.push({key:``,name:k(`table.remainder.${s}`),cells:t})
}let h=t=>F(s)?e.cell(t,e.data.total,{}):e.cell(t,a.total,{of:s})
,g=p.map(e=>e===Q?lc:h(e))
,v=[...p,as].flatMap(e=>[`-${e}`,e])
,y=t===e.tab.tables[0]?`sort`:`sort${e.tab.tables.indexOf(t)+1}`
,b=t.title===`table.time`&&[`service`,`queue`,`channel`].some(e=>e in i.filters)
,ee=[(s===`tag`||s===`missed_deadline`)&&k(`table.overlap`),s===`tag`&&!i.filters.tag&&k(`table.without.tag`)]
;return o(ic,{title:u,half:r,note:ee.filter(Boolean).join(` `),controls:c.length>1&&o(ac,{label:k(`by`),value:q([s,...c],n.value.by),options:c.map(e=>[e,k(`one.${e}`)]),onChange:e=>_({by:e})}),children:m.length?o(cc,{label:u,name:k(`one.${s}`),columns:p.map(t=>t===Q?{key:t,title:k(Q)}:e.column(t)),rows:m,total:m.length>1?g:void 0,sort:{order:q(v,n.value[y]),onOrder:e=>_({[y]:e})},bars:t.bars}):o(`p`,{children:k(b?`table.noTime`:`table.empty`)})})}
function dc({data:{selection:e}},t){let n=e.group===`tag`?e.filters.tag?.split(`,`)??[]:[]
;return{[e.group]:[...new Set([...n,t])].join()}}
function el(e,t){if(e.kind(t)!==`count`||e.data.total.metrics[t]==null)return lc;let n=ri(t,e.data.total,e.data.table)
;return{value:n,text:M(n,`count`)}}
function tl(e,t){let n=e.targetOf(t)
;if(n===null)return{value:n,text:``};let r=M(t.service_level_ms??null,`duration`)
;return{value:n,text:k(`target.within`,{target:er(n,`ratio`),time:r})}}
var nl={up:[`replies_in_time`,`service_level`,`csat`,`mean_score`,`survey_response_rate`,`acceptance_rate`,`bot_containment`],down:[`first_reply_time`,`asa`,`average_wait`,`longest_wait`,`abandon_rate`,`aht`,`first_response_time`,`response_time`,`resolution_time`]}
;function rl({view:e}){return o(`dl`,{class:`report-tiles`,children:e.tab.tiles.map(t=>o(al,{view:e,metric:t},t))})}
var il=e=>e.split(/( \D+)/).map((e,t)=>t%2?o(`small`,{children:e},t):e)
;function al({view:e,metric:t}){let{title:n,definition:r}=e.column(t)
,i=e.cell(t,e.data.total,e.totalScope)
,a=e.kind(t)
,s=t===`service_level`&&e.target!==null&&er(e.target,a)
;return o(`div`,{class:i.heat,"data-metric":t,children:[o(`dt`,{children:o(rc,{definition:r,children:n})}),o(`dd`,{class:`big`,children:o(sc,{cell:i,children:a===`duration`?o(`span`,{children:il(i.text)}):i.text})}),o(`dd`,{children:t===`backlog`?k(`backlog.oldest`,{time:e.cell(`oldest_wait`,e.data.total,{}).text}):o(ol,{metric:t,current:i.value,previous:e.data.previousTotal?.metrics[t]??null,kind:a})}),s&&o(`dd`,{children:k(i.heat?`target.below`:`target.is`,{target:s})})]})}
function ol({metric:e,current:t,previous:n,kind:r}){if(n===null||n===0&&r===`count`&&t!==0)return o(C,{children:k(`change.none`)});let{direction:i,amount:a=``,isPoints:s}=tr(t,n,r)??{}
;if(i===`same`)return o(C,{children:k(`change.same`)});let c=i&&function(e,t){return nl[t].includes(e)?`better`:nl[t===`up`?`down`:`up`].includes(e)?`worse`:void 0}(e,i)
;return o(C,{children:[i&&o(`b`,{class:c,title:c&&k(`change.${c}`),children:[o(`span`,{"aria-hidden":`true`,children:i===`up`?`↑`:`↓`}),o(`span`,{class:`unseen`,children:k(`change.${i}`)}),` `,s?k(`change.points`,{amount:a}):a,c&&o(`span`,{class:`unseen`,children:[` (`,k(`change.${c}`),`)`]})]}),` `,k(`change.from`,{value:M(n,r)})]})}
var sl=w(async()=>(await d(async()=>{let{Unanswered:e}=await import(`./parts-Unanswered.js`)
;return{Unanswered:e}},__vite__mapDeps([8,1,2,9]),import.meta.url)).Unanswered)
,cl=w(async()=>(await d(async()=>{let{Comments:e}=await import(`./parts-Comments.js`)
;return{Comments:e}},__vite__mapDeps([10,1,2,11]),import.meta.url)).Comments)
,ll=9e5
,ul=({total:e})=>G.columns.some(t=>e.metrics[t])
;function dl({view:e,isBusy:t}){let{data:n,tab:r}=e
,i=!r.activity.some(e=>n.total.metrics[e])
;return o(`div`,{class:`report-body`,"aria-busy":t,children:[o(tu,{data:n}),i?o(nu,{title:k(`empty.title`),text:k(n.selection.tab===`bots`?`empty.bots`:`empty.text`)}):o(eu,{view:e},n.selection.tab)]})}
function eu({view:e}){let{volume:t,trends:n,heatMap:r,tables:i,breakdowns:a}=e.tab
,s=n.length&&!t?1:0
,c=a.slice(s).filter(e=>!e.startsWith(`bot_`))
,{selection:l,total:u,backlog:d}=e.data
,f=l.tab===`satisfaction`
;return o(C,{children:[l.tab===`bots`&&o(C,{children:[o(O,{view:e,metric:`bot_results`,half:!1}),o(`p`,{class:`report-notice`,children:k(`bots.closed`,{closed:e.cell(`bot_conversations`,u,e.totalScope).text})})]}),o(rl,{view:e}),t&&o(rn,{view:e,volume:t}),n.length>0&&o(nn,{view:e}),a.slice(0,s).map(t=>o(O,{view:e,metric:t,half:!0},t)),l.tab===`overview`&&!!d?.total.waiting&&o(en,{view:e,backlog:d}),i.filter(t=>t!==G||ul(e.data)).map(t=>o(uc,{view:e,layout:t,half:f},t.title)),r&&o(tn,{view:e,metrics:r}),c.map(t=>o(O,{view:e,metric:t,half:f||c.length>1},t)),Object.keys(u.breakdowns.bot_lookups??{}).length>0&&o(C,{children:[o(O,{view:e,metric:`bot_lookups`,half:!1}),o(sl,{selection:l})]}),l.tab===`satisfaction`&&!!u.metrics.survey_answers&&o(cl,{selection:l},Y(J(l)))]})}
function tu({data:{selection:e,previous:t,series:n,backlog:r,now:i}}){let{range:a,zone:s}=e
,c=nr(a,s)
,l=n.as_of?Date.parse(n.as_of):null
,u=l===null?``:rr(l,s)
,d=Date.parse(n.to)
,f=l!==null&&l<d&&i-l>ll
;return o(C,{children:[o(`p`,{class:`report-period soft small-text`,children:[o(`span`,{children:t?k(`period.compared`,{period:c,previous:nr(t,s)}):c}),o(`span`,{children:[u&&k(`period.asOf`,{time:u}),` `,ro(Date.parse(n.from),d,i)&&k(`period.provisional`)]})]}),n.backfilling&&o(`p`,{class:`report-notice`,children:k(`backfilling`)}),ti(n.total)&&o(`p`,{class:`report-notice`,children:k(`uncounted`)}),r?.partial&&o(`p`,{class:`report-notice`,children:k(`backlog.partial`)}),f&&o(`p`,{class:`report-notice`,children:k(`delayed`,{time:u})})]})}
function nu({title:e,text:t,children:n}){return o(`div`,{class:`report-state`,role:`status`,children:[o(`h2`,{children:e}),o(`p`,{children:t}),n]})}
var ru=`average_wait`
,iu=e=>e.includes(`longest_wait`)?[...e,ru]:e
;function au(e){let{metrics:t}=e
;return t.longest_wait===0&&(t[ru]??null)===null?{...e,metrics:{...t,longest_wait:null}}:e}
var ou=e=>({...e,total:au(e.total),rows:e.rows.map(au)})
,su=6e4
;async function cu({filters:e,group:t}){let n=t=>re(`GET /v1/statistics/backlog`,{query:{...e,...t},timeoutMs:su})
;try{let[e,r]=await Promise.all([n({of:t}),F(t)?n({}):null])
;return{...r??e,rows:e.rows}}catch(e){if(e instanceof T)return null;throw e}}
async function lu(e,t){let{range:n,zone:r,step:i,group:a}=e
,{tiles:o,activity:s,volume:c,trends:l,tables:u,breakdowns:d,heatMap:f,tilesFromTable:p}=K[e.tab]
,m=la(n,t,r)
,h=async(t,n)=>{let r={...J(e),...n,metrics:[...new Set(ei(iu(t)))].join()}
;return function(e,t){let n=n=>ni(e.total)||(t?ti(n):ni(n))?{...n,metrics:{...n.metrics,...Object.fromEntries(lr.map(e=>[e,null]))}}:n
;return{...e,total:n(e.total),rows:e.rows.map(n)}}(ou(await re(`GET /v1/statistics`,{query:r,timeoutMs:su})),`from`in n)}
,g=[...o,...s,...d]
,_=u.flatMap(e=>e.columns)
,v=[...l,...c?.bars??[],...c?.more??[],...c?.line?[c.line]:[]]
,[y,b,ee,te,ne,x]=await Promise.all([h([...g,..._],{of:a}),h([...g,...v,...F(a)?_:[]],{step:i}),m?h([...o,...l],{...m,step:i}):null,m&&p?h(o,{...m,of:a}):null,f?h(f,{step:`weekday_hour`}):null,o.includes(`backlog`)?cu(e):null])
,ie=e=>x?ii(e,x,t):e
,S=ie(y)
,[ae,oe]=p?[S.total,te?.total]:[ie(b).total,ee?.total]
;return{selection:e,now:t,previous:m,table:S,series:b,previousSeries:ee,weekdays:ne,backlog:x,total:ae,previousTotal:oe}}
var uu=[`conversations`,`participants`,`intervals`,`chat_session_fact`]
,du={csv:`CSV`,parquet:`Parquet`}
;async function ed(e,t){let n=()=>Promise.reject(new T(0))
,r={Authorization:`Bearer ${et.peek()?.token}`}
,i=await fetch(new URL(e,oe),{headers:r}).catch(n)
;if(!i.ok)throw new T(i.status,await i.json().catch(()=>null));let a=URL.createObjectURL(await i.blob().catch(n))
;Object.assign(document.createElement(`a`),{href:a,download:t}).click(),setTimeout(()=>URL.revokeObjectURL(a),6e4)
}
function td({selection:e,run:t}){let{range:n,zone:r,group:i,step:a,filters:c}=e
,l=(e,r,i,a)=>o(`div`,{class:`row`,children:[o(`span`,{class:`grow`,children:e}),Object.entries(du).map(([s,c])=>{let l=`${i}?${Y({...a,format:s,bom:s===`csv`?`true`:``})}`
,u=()=>ed(l,`${r}_${n.from}_${n.to}.${s}`)
;return o(v,{small:!0,"aria-label":`${e}: ${c}`,onClick:()=>t(u),children:c},s)})]},r)
,u=(t,n,r)=>l(t,`report-by-${n}`,`v1/statistics`,{...J(e),...r})
,d={from:n.from,to:n.to,zone:r,unit:c.unit}
;return o(s,{label:k(`download`),icon:b,worded:!0,children:[o(`p`,{children:k(`download.report`)}),u(k(`download.table`,{dimension:k(`one.${i}`)}),i,{of:i}),u(k(`download.series`),a,{step:a}),E.value&&o(`p`,{children:k(`download.datasets`)}),E.value&&uu.map(e=>l(k(`download.${e}`),e,`v1/statistics/export`,{...d,dataset:e}))]})}
var $=e=>_(e,{step:!0})
,nd=[Intl.DateTimeFormat().resolvedOptions().timeZone,`UTC`,...Intl.supportedValuesOf(`timeZone`)]
;function rd({selection:e,defaultZone:t}){let{tab:n,zone:r,time:i,threshold:a,filters:s}=e
,c=new Set([t,...nd,r])
;return o(`div`,{class:`report-filters`,role:`group`,"aria-label":k(`filters`),children:[o(id,{selection:e}),K[n].filters.map(e=>o(ad,{dimension:e,filters:s},e)),Object.keys(s).length>0&&o(v,{small:!0,bare:!0,onClick:()=>$(Object.fromEntries(io.map(e=>[e,``]))),children:k(`filters.clear`)}),o(`span`,{class:`grow`}),ns(n)&&(n===`queues`||a)&&o(Z,{label:k(`threshold`),value:a,isActive:a!==``,options:[[``,k(`threshold.configured`)],...ts.map(e=>[e,k(`threshold.within`,{time:M(e*1e3,`duration`)})])],onChange:e=>$({service_level:e})}),o(Z,{label:k(`zone`),value:r,options:[...c].map(e=>[e,e.replaceAll(`_`,` `)]),onChange:e=>$({zone:e})}),o(ac,{label:k(`time`),value:i,options:[[`clock`,k(`time.clock`)],[`business`,k(`time.business`)]],onChange:e=>$({time:e})})]})}
function id({selection:{preset:e,range:t}}){let n={range:``,from:t.from,to:t.to}
,r=e=>o(`input`,{type:`date`,class:`field`,"aria-label":k(`range.${e}`),value:t[e],onChange:({currentTarget:{value:t}})=>oi(t)&&_({...n,[e]:t})})
;return o(C,{children:[o(Z,{label:k(`range`),value:e,options:[...aa,`custom`].map(e=>[e,k(`range.${e}`)]),onChange:e=>$(e===`custom`?n:{range:e,from:``,to:``,step:``})}),e===`custom`&&[r(`from`),r(`to`)]]})}
function ad({dimension:e,filters:t}){let n=t[e]??``
,r=e===`agent`&&!E.value?[]:nc(e,t.unit)
;if(e===`agent`&&E.value&&h.value){let i=r.map(t=>({value:t,label:tc(e,t),hint:t}))
;return o(ce,{label:k(`one.agent`),choices:i,chosen:tc(e,n),unit:t.unit,onChange:e=>$({agent:e})})}if(!n&&r.length<(e===`tag`?1:2))return null;let i=[...new Set([...r,n])].flatMap(t=>t?[[t,tc(e,t)]]:[])
;return i.sort(([,e],[,t])=>e.localeCompare(t)),o(Z,{label:k(`one.${e}`),value:n,isActive:n!==``,options:[[``,k(`all.${e}`)],...i],onChange:t=>$({[e]:t})})}
var od={count:`count`,milliseconds:`duration`,ratio:`ratio`,number:`decimal`}
,sd={abandon_rate:`abandoned`,transfer_rate:`transfers`}
,cd=class{constructor(e,t){this.data=e,this.tab=K[e.selection.tab],this.metrics=new Map([...t.metrics,...t.breakdowns].map(e=>[e.name,e])),this.target=ct(e.table.rows.map(e=>this.targetOf(e))),this.totalScope=this.tab.tilesFromTable?{of:e.selection.group}:{}
}
targetOf({service_level_target:e}){return e===void 0||this.data.selection.threshold?null:e/100}
kind(e){return dr(e)?e===`backlog`?`count`:`duration`:od[this.metrics.get(e)?.unit??`number`]}
column(e){let t=dr(e)?k(`defined.${e}`):cn(e)||this.metrics.get(e)?.definition
;return{key:e,title:k(`metric.${e}`),definition:t}}
cell(e,t,n,r=this.target){let i=t?.metrics[e]??null
;return e===`oldest_wait`&&i!==null?{value:i,text:ot(i/1e3)}:{...this.linked(e,i,n),heat:e===`service_level`?ae(i,r):``}}
linked(e,t,n){let r=this.kind(e)
,i=sd[e]
,a=t!==null&&(t>0||r!==`count`&&!i)
,o=k(`metric.${e}`)
,s={metric:i??e,label:o,...J(this.data.selection),...n}
,c=a&&this.metrics.get(e)?.drill_down
;return{value:t,text:M(t,r),href:c?`${ie({view:`all`})}&${Y(s)}`:void 0}}
part(e,t,n){let r=`${k(`metric.${e}`)}: ${n}`
;return this.linked(e,this.data.total.breakdowns[e]?.[t]??0,{...this.totalScope,part:t,label:r})}
}
,ld=6e4
,ud=1e4
,dd=31
;function ef(){let e=et.value
;return e?o(tf,{who:e},e.agent):o(l,{})}
function tf({who:e}){let t=x(()=>new m(e,{store:new nt(`sessionStorage`,`holdfast.reports.`),onFrame:()=>{},onConnect:()=>void dt()}),[])
;at(()=>(t.start(),()=>t.stop()),[]);
let n=y(!1)
,r=rt(()=>rf(n,re(`GET /v1/statistics/metrics`,{})),``)
;return o(ne,{page:`reports`,socket:t,children:o(`main`,{class:`reports`,onClick:nf,children:r.data.value?o(of,{catalog:r.data.value}):o(C,{children:[o(`h1`,{children:k(`title`)}),r.problem.value?o(lf,{problem:r.problem.value}):o(sf,{isRetrying:n.value})]})})})}
function nf(e){let t=e.target.closest(`a`)?.getAttribute(`href`)
;if(!t?.startsWith(`?`)||e.ctrlKey||e.metaKey||e.shiftKey)return;e.preventDefault();
let r=Object.keys(n.value).map(e=>[e,``])
;_(Object.fromEntries([...r,...new URLSearchParams(t)]),{step:!0})
}
async function rf(e,t){try{let n=await t
;return e.value=!1,n}catch(t){throw e.value=t instanceof T&&t.retryable,t}}
function af(t){let n=y(!1)
,[r,i]=de(0)
,{data:a,problem:o}=rt(async()=>t.error?null:rf(n,lu(t,lt.now())),JSON.stringify(t),r)
,s=e(null)
;return(a.value||o.value)&&(s.current=a.value),at(()=>{let{series:e,now:r=0}=a.value??{}
,o=e&&Date.parse(e.to)>r-864e5
,s=B(t.range.from,t.range.to)<=dd
;if(!e?.backfilling&&!(o&&s))return;let c=setInterval(()=>document.hidden||n.peek()||i(e=>e+1),e?.backfilling&&s?ud:ld)
;return()=>clearInterval(c)},[a.value]),{loaded:s.current,isBusy:!a.value,problem:o.value,isRetrying:n.value}}
function of({catalog:e}){let t=is(n.value,{zone:e.zone,now:lt.now(),isSupervisor:E.value})
,{loaded:r,isBusy:i,problem:a,isRetrying:s}=af(t)
,c=se(cf)
,l=()=>t.error?o(nu,{title:k(`error.title`),text:k(`error.${t.error}`,{count:H})}):a?o(lf,{problem:a}):r?o(dl,{view:new cd(r,e),isBusy:i}):o(sf,{isRetrying:s})
,u=[r&&s&&k(`retrying`),c.error.value&&k(`download.failed`,{reason:c.error.value})]
;return o(C,{children:[o(`header`,{children:[o(`h1`,{children:k(`title`)}),o(`nav`,{class:`report-tabs`,"aria-label":k(`title`),children:es(E.value).map(e=>o(`a`,{href:`?${Y({...n.value,tab:e})}`,"aria-current":e===t.tab?`page`:void 0,children:k(e===`agents`&&!E.value?`tab.own`:`tab.${e}`)},e))}),o(`span`,{class:`soft`,role:`status`,children:c.busy.value&&k(`download.busy`)}),e.sample&&o(`span`,{class:`chip`,children:k(`sample`)}),!t.error&&o(td,{selection:t,run:c.run})]}),o(rd,{selection:t,defaultZone:e.zone}),u.some(Boolean)&&o(`p`,{class:`report-notice`,role:`alert`,children:u.filter(Boolean).join(` `)}),l()]})}
function sf({isRetrying:e}){return o(`p`,{class:`report-state`,role:`status`,children:k(e?`retrying`:`loading`)})}
function cf(e){return e.status===403?k(`error.forbidden`):e.code===`malformed_query`?k(`error.query`,{detail:ut(e.detail??``)}):ue(e)}
function lf({problem:e}){return e.code===`level_too_low`?o(nu,{title:k(`level.title`),text:k(`level.text`)}):o(nu,{title:k(`error.title`),text:cf(e.details),children:location.search&&o(`a`,{href:`?`,children:k(`error.reset`)})})}
export{M as C,sr as S,k as T,ar as _,rc as a,er as b,us as c,q as d,Y as f,ra as g,eo as h,ic as i,ss as l,ro as m,cc as n,ds as o,ts as p,Z as r,ls as s,ef as t,J as u,rr as v,cr as w,or as x,ir as y};