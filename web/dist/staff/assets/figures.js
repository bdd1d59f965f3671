const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./charts-Backlog.js`,`./shared.js`,`./shared.css`,`./Chart.js`,`./scales.js`,`./charts-Breakdown.js`,`./charts-HeatMap.js`,`./charts-Trends.js`,`./parts-Unanswered.js`,`./Unanswered.css`,`./parts-Comments.js`,`./Comments.css`]))=>i.map(i=>d[i])
;import{$n as s,$r as e,C as c,Cn as l,Dr as i,En as a,F as o,Gn as t,Hn as n,Hr as r,Ht as u,In as d,J,Jn as p,L,Ln as h,Mn as g,Nn as _,On as v,Or as y,R as ee,S,Tr as te,Tt as x,Ut as ne,Vr as b,Wr as re,X as ie,Z as ae,_r as oe,ai,c as ce,ci as C,ei,er,ft as de,g as et,gr as tt,ii,jn as rt,l as it,lt as w,mr as at,mt as ot,nt,oi,pt as lt,qr as ut,ri,s as en,si,st,vr as T,wr as E,zn as rn}from"./shared.js";var an=w(async()=>(await b(async()=>{let{Backlog:e}=await import(`./charts-Backlog.js`)
;return{Backlog:e}},__vite__mapDeps([0,1,2,3,4]),import.meta.url)).Backlog)
,D=w(async()=>(await b(async()=>{let{Breakdown:e}=await import(`./charts-Breakdown.js`)
;return{Breakdown:e}},__vite__mapDeps([5,3,1,2,4]),import.meta.url)).Breakdown)
,on=w(async()=>(await b(async()=>{let{HeatMap:e}=await import(`./charts-HeatMap.js`)
;return{HeatMap:e}},__vite__mapDeps([6,1,2,4]),import.meta.url)).HeatMap)
,sn=w(async()=>(await b(async()=>{let{Trend:e}=await import(`./charts-Trends.js`)
;return{Trend:e}},__vite__mapDeps([7,1,2,3,4]),import.meta.url)).Trend)
,cn=w(async()=>(await b(async()=>{let{Volume:e}=await import(`./charts-Trends.js`)
;return{Volume:e}},__vite__mapDeps([7,1,2,3,4]),import.meta.url)).Volume)
,ln={title:`Reports`,sample:`Sample data`,"tab.overview":`Overview`,"tab.queues":`Queues`,"tab.agents":`Agents`,"tab.own":`My figures`,"tab.bots":`Bots`,"tab.channels":`Channels`,"tab.satisfaction":`Satisfaction`,"tab.tags":`Tags`,filters:`Filters`,"filters.clear":`Clear filters`,range:`Period`,"range.today":`Today`,"range.yesterday":`Yesterday`,"range.7d":`Last 7 days`,"range.30d":`Last 30 days`,"range.90d":`Last 90 days`,"range.week":`This week`,"range.last_week":`Last week`,"range.month":`This month`,"range.last_month":`Last month`,"range.year":`This year`,"range.custom":`Custom period`,"range.from":`First day`,"range.to":`Last day`,zone:`Time zone`,time:`Time basis`,"time.clock":`Clock time`,"time.business":`Business hours`,step:`Interval`,"step.15m":`By 15 minutes`,"step.hour":`By hour`,"step.day":`By day`,"step.week":`By week`,"step.month":`By month`,threshold:`Service level threshold`,"threshold.configured":`Configured threshold`,"threshold.within":`Answered within {time}`,by:`Group by`,"one.unit":`Unit`,"one.service":`Service`,"one.queue":`Queue`,"one.channel":`Channel`,"one.agent":`Agent`,"one.bot":`Bot`,"one.tag":`Tag`,"one.missed_deadline":`Missed deadline`,"all.unit":`All units`,"all.service":`All services`,"all.queue":`All queues`,"all.channel":`All channels`,"all.agent":`All agents`,"all.bot":`All bots`,"all.tag":`All tags`,"all.missed_deadline":`All deadlines`,"name.web":`Web chat`,"name.none":`None`,"name.other":`Other`,"name.first":`First reply`,"name.next":`Next reply`,"name.idle":`Inactivity`,"name.no_answer":`Missed offers`,"name.external_work":`Work in another system`,"period.compared":`{period}, compared with {previous}.`,"period.asOf":`Data as of {time}.`,"period.provisional":`The last 15 minutes are provisional.`,"change.up":`up`,"change.down":`down`,"change.better":`better`,"change.worse":`worse`,"change.same":`No change`,"change.points":`{amount} pts`,"change.from":`from {value}`,"change.none":`No earlier figure`,target:`Target`,"target.is":`Target {target}`,"target.within":`{target} in {time}`,"target.below":`Below the {target} target`,"target.missed":`below target`,"chart.table":`Table`,"chart.image":`Chart: {title}. The Table button shows its figures.`,"chart.provisional":`provisional`,"chart.metric":`Metric of the trend`,"chart.trend":`Trend`,"chart.previous":`Previous period`,"chart.volume":`Queue volume`,"chart.bots":`Bot outcomes`,"chart.time":`Agent time`,"chart.cumulative":`Cumulative share`,"comments.title":`Survey comments`,"comments.score":`Score {score}`,"comments.loading":`Loading comments…`,"comments.none":`No comments in these ratings.`,"comments.read":{one:`From the newest rating`,other:`From the newest {count} ratings`},"comments.more":`Read older ratings`,"heat.title":`By weekday and hour`,"heat.metric":`Metric of the heat map`,"heat.day":`Day`,"heat.peak":`Highest: {value}, {day} {hour}`,"heat.low":`Lowest: {value}, {day} {hour}`,"part.wait_histogram":`Wait`,"part.dispositions":`Outcome`,"part.survey_scores":`Score`,"part.action_outcomes":`Outcome`,"name.action.ok":`Done`,"name.action.refused":`Failed or rejected`,"name.action.declined":`Declined`,"name.action.expired":`Expired`,"name.action.unknown":`Unclear, passed to a person`,"part.bot_lookups":`Outcome`,"name.lookup.offered":`Articles offered`,"name.lookup.answered":`Answer generated`,"name.lookup.fallback":`Model failed, articles offered`,"name.lookup.helpful":`Helped`,"name.lookup.not_found":`Nothing found`,"name.lookup.declined":`Model declined`,"name.lookup.rejected":`Did not help`,"unanswered.title":`Unanswered questions`,"unanswered.note":`The latest 200, filtered only by unit, service and channel`,"unanswered.none":`There are none in this period.`,"unanswered.near":`Nearest article: {title}`,"unanswered.far":`No similar article`,"unanswered.open":`Open the conversation`,"unanswered.improve":`Add to this article`,"unanswered.write":`Write an article`,"unanswered.download":`Download questions`,"bots.all":`Includes conversations that are still open.`,"bots.closed":`Containment and handovers below cover closed conversations only ({closed}). Handovers that are still open are missing, so containment is too high until they close.`,"name.result.solved":`Solved`,"name.result.agent":`Handed over by the bot`,"name.result.handed_over":`Handed over after silence`,"part.bot_results":`Result`,"part.not_ready_reasons":`Reason`,"table.total":`Total`,"table.more":`Show more ({count} remaining)`,"table.count":`Count`,"table.duration":`Time`,"table.share":`Share`,"table.noDispositions":`An outcome counts as Other unless its service lists it. An admin can add the codes in the console, in the service’s Outcomes setting.`,"table.empty":`Nothing was recorded in this period.`,"table.queues":`Queue performance`,"table.agents":`Agent performance`,"table.time":`Time by state`,"table.bots":`Bot performance`,"table.channels":`Channel performance`,"table.satisfaction":`Satisfaction in detail`,"table.tags":`Conversations`,"table.overlap":`A conversation counts in every row that applies, so rows can add up to more than the total.`,"table.remainder.queue":`No queue`,"table.remainder.agent":`Unassigned or bot`,"table.without.tag":`Conversations without a tag count in the tiles, but not in this table.`,"table.tagged":`Tagged conversations`,"table.noTime":`Agent time belongs to no service, queue or channel. Clear those filters to see it.`,download:`Download`,"download.report":`This report`,"download.table":`{dimension} table`,"download.series":`Over time`,"download.metrics":`All metrics, for analysis tools`,"download.by":`Per {dimension}`,"download.datasets":`Raw data for this period and unit`,"download.conversations":`Conversations`,"download.participants":`Participants`,"download.intervals":`Quarter-hour intervals`,"download.chat_session_fact":`Info Mart chat sessions`,"download.busy":`Preparing the file…`,"download.failed":`The download failed. {reason}`,loading:`Loading the report…`,retrying:`The server cannot provide the report right now. This page keeps trying.`,backfilling:`Earlier conversations are still being added, newest first, so figures may be too low. This page refreshes automatically.`,delayed:`Figures are delayed: nothing after {time} is included. If this continues, tell your administrator.`,"empty.title":`No activity in this period`,"empty.text":`Choose a longer period or fewer filters. New conversations appear within a few minutes.`,"empty.bots":`No customer wrote to a bot. Choose a longer period or fewer filters.`,"error.title":`This report cannot be shown`,"error.reset":`Open the default report`,"error.dates":`The link has an invalid date. Choose a period above.`,"error.reversed":`The last day is before the first day. Change one of the dates.`,"error.long":`A report covers at most {count} days. Choose a shorter period.`,"error.zone":`The link has an unknown time zone. Choose a time zone above.`,"error.forbidden":`You do not have access to these figures. Supervisors see their units, and agents see their own work.`,"error.query":`Choose a shorter period or fewer filters. The server reported: {detail}`,uncounted:`Received, Resolved and First reply omit conversations that were counted before version 0.6.0. To add those that were not erased, an administrator runs “holdfast statistics rebuild”.`,"chart.received":`Received and resolved`,"table.chats":`Live chats`,"table.traffic":`Messages and queues`,"backlog.ages":`Backlog by age`,"backlog.places":`Where customers wait`,"backlog.now":`Now, whatever the period`,"backlog.place":`List`,"backlog.queued":`In a queue`,"backlog.inbox":`In the inbox`,"backlog.snoozed":`Snoozed`,"backlog.follow_up":`Follow-up`,"backlog.oldest":`Oldest wait: {time}`,"backlog.partial":`The backlog is incomplete, because a list is too long to count or a node does not respond.`,"defined.backlog":`Customers who wait for an answer now: in a queue, in the inbox, snoozed or as a follow-up.`,"defined.oldest_wait":`The longest wait in the backlog, in clock time.`,"metric.received":`Received`,"metric.resolved":`Resolved`,"metric.first_reply_time":`First reply`,"metric.backlog":`Backlog now`,"metric.oldest_wait":`Oldest wait`,"table.inbox":`Inbox`,"metric.inbox_replies":`Replies`,"metric.replies_in_time":`Replies in time`,"metric.inbox_late":`Missed targets`,"metric.inbox_reply_time":`Reply time`,"metric.started":`Conversations`,"metric.closed":`Closed`,"metric.follow_ups":`Needed follow-up`,"metric.turned_away":`Turned away`,"metric.offered":`Offered`,"metric.answered":`Answered`,"metric.abandoned":`Abandoned`,"metric.timed_out":`Timed out`,"metric.flow_out":`Flow-out`,"metric.service_level":`Service level`,"metric.abandon_rate":`Abandon rate`,"metric.asa":`Speed of answer`,"metric.average_wait":`Average wait`,"metric.longest_wait":`Longest wait`,"metric.time_to_abandon":`Time to abandon`,"metric.first_response_time":`First response`,"metric.agent_first_response_time":`Response after accepting`,"metric.response_time":`Response time`,"metric.resolution_time":`Resolution time`,"metric.missed_deadlines":`Missed deadlines`,"metric.handled":`Handled`,"metric.aht":`Handle time`,"metric.wrap_up_time":`Wrap-up`,"metric.offers_missed":`Offers missed`,"metric.acceptance_rate":`Acceptance rate`,"metric.transfer_rate":`Transfer rate`,"metric.signed_in_time":`Signed in`,"metric.busy_time":`Busy`,"metric.available_time":`Available`,"metric.not_ready_time":`Unavailable`,"metric.occupancy":`Occupancy`,"metric.concurrency":`Concurrency`,"metric.capacity_utilization":`Capacity used`,"metric.bot_conversations":`Bot conversations`,"metric.bot_contained":`Contained`,"metric.bot_handovers":`Handed over`,"metric.bot_containment":`Containment`,"metric.bot_messages":`Bot messages`,"metric.customer_messages":`Customer messages`,"metric.agent_messages":`Agent messages`,"metric.csat":`Satisfaction`,"metric.mean_score":`Mean score`,"metric.survey_answers":`Ratings`,"metric.survey_satisfied":`Satisfied`,"metric.survey_response_rate":`Response rate`,"metric.wait_histogram":`Wait before answer`,"metric.dispositions":`Outcomes`,"metric.survey_scores":`Scores`,"metric.action_outcomes":`Actions by outcome`,"metric.bot_lookups":`Article lookups`,"metric.bot_results":`Bot results`,"metric.not_ready_reasons":`Unavailable by reason`}
,O=r(ln,{de:()=>b(()=>import(`./reports-de.js`),[],import.meta.url)})
,un=e=>e in ln
,dn=Object.keys(ln).flatMap(e=>e.match(/^metric\.(.*)/)?.[1]??[])
,ue=r(Object.fromEntries(dn.map(e=>[e,``])),{de:()=>b(()=>import(`./reports-definitions-de.js`),[],import.meta.url)})
,tr=6e4
,nr=36e5
,rr=new Map
;function ir(e,t){let n=`${re.value} ${JSON.stringify(t)}`
;return rr.has(n)||rr.set(n,new e(re.value,t)),rr.get(n)}
var k=(e,t,n={})=>ir(Intl.NumberFormat,{minimumFractionDigits:t,maximumFractionDigits:t,...n}).format(e)
;function A(e,t){return e===null?`–`:t===`duration`?nt(e/1e3):t===`ratio`?k(e,1,{style:`percent`}):k(e,t===`count`?0:2)}
function ar(e,t){if(t===`ratio`)return k(e,0,{style:`percent`});if(t===`duration`&&e>=tr){let[t,n]=e>=nr?[`hours`,nr]:[`minutes`,tr]
;return i(`wait.${t}`,{count:k(e/n,0,{maximumFractionDigits:+(e<10*n)})})}return t===`duration`?A(e,t):k(e,0,e<1e4?{}:{notation:`compact`})}
var j=(e,t)=>ir(Intl.DateTimeFormat,{timeZone:e,...t})
,M={day:`numeric`,month:`short`}
;function or({from:e,to:t},n){return(e.includes(`T`)?j(n,{...M,...y}):j(`UTC`,{...M,year:`numeric`})).formatRange(new Date(e),new Date(t))}
var sr=(e,t)=>j(t,{...M,...y}).format(e)
;function cr(e,t,n,r){if(n===`month`)return j(r,{month:`long`,year:`numeric`}).format(e);if(n===`week`)return j(r,M).formatRange(e,t-1);let i=n===`day`?{}:{...y,timeZoneName:`shortOffset`}
;return j(r,{weekday:`short`,...M,...i}).format(e)}
var lr=e=>j(`UTC`,y).format(e*nr)
;function ur(e){let t=j(`UTC`,{hour:`numeric`})
;return t.resolvedOptions().hour12?t.format(e*nr):String(e).padStart(2,`0`)}
function dr(e,t,n,r){if(t===`month`)return j(n,{month:`short`,year:`numeric`}).format(e);let i=t===`hour`||t===`15m`?j(n,y).format(e):``
;return i&&(r||i!==lr(0))?i:j(n,M).format(e)}
var le=e=>j(`UTC`,{weekday:`short`}).format(Date.UTC(2024,0,e))
,ti=[`received`,`resolved`,`first_reply_time`]
,ni=[`started`,`closed`,`classified`]
,dt=e=>e===`backlog`||e===`oldest_wait`
,nn=e=>[...e,...e.some(e=>ti.includes(e))?ni:[]].filter(e=>!dt(e))
;function se({metrics:e}){let t=e.classified
;return t!=null&&t<(e.started??0)+(e.closed??0)}
var ct=e=>se(e)&&!e.metrics.classified
,N=e=>e===`agent`||e===`queue`
,tn=(e,t,{rows:n})=>Math.max(0,(t.metrics[e]??0)-n.reduce((t,n)=>t+(n.metrics[e]??0),0))
,ci=6e4
,P=864e5
,F=e=>new Date(`${e}T00:00:00Z`)
,li=e=>new Date(e).toISOString().slice(0,10)
,ui=e=>/^[12]\d{3}-\d\d-\d\d$/.test(e)&&!Number.isNaN(+F(e))&&li(+F(e))===e
,I=(e,t)=>li(+F(e)+t*P)
,m=(e,t)=>(+F(t)-F(e))/P+1
,di=e=>I(e,-((F(e).getUTCDay()+6)%7))
;function R(e,t=0){let n=F(e)
;return li(Date.UTC(n.getUTCFullYear(),n.getUTCMonth()+t,1))}
var ea=e=>I(R(e,1),-1)
,ta=new Map
;function na(e){let t=`numeric`
,n={year:t,month:t,day:t,hour:t,minute:t}
,r=ta.get(e)??new Intl.DateTimeFormat(`en-US`,{timeZone:e,hourCycle:`h23`,...n})
;return ta.set(e,r),r}
function ra(e){try{return na(e),/^[a-z]/i.test(e)}catch{return!1}}
function ia(e,t){let n=na(t).formatToParts(e)
,r=e=>Number(n.find(({type:t})=>t===e)?.value)
;return Date.UTC(r(`year`),r(`month`)-1,r(`day`),r(`hour`),r(`minute`))}
function aa(e,t){let n=ia(e,t)
;return{date:li(n),minutes:n%P/ci}}
function oa(e,t,n){let r=+F(e)+t*ci
,i=e=>r-(ia(e,n)-e)
,a=i(r-P)
;return[a,i(r+P)].find(e=>ia(e,n)===r)??a}
var sa=e=>`${new Date(e).toISOString().slice(0,19)}Z`
,z=1100
,B=e=>t=>({from:I(t,1-e),to:t,back:{days:e}})
,ca={today:B(1),yesterday:e=>B(1)(I(e,-1)),"7d":B(7),"30d":B(30),"90d":B(90),week:e=>({from:di(e),to:e,back:{days:7}}),last_week:e=>B(7)(I(di(e),-1)),month:e=>({from:R(e),to:e,back:{months:1}}),last_month:e=>da(R(e,-1),I(R(e),-1)),year:e=>({from:`${e.slice(0,4)}-01-01`,to:e,back:{months:12}})}
,la=Object.keys(ca)
,ua=(e,t)=>ca[e](t)
;function da(e,t){let n=m(e,t)
;return{from:e,to:t,back:e===R(e)&&t===ea(t)?{months:Math.round(n/30.44)}:{days:n}}}
function eo(e,t){return`days`in t?I(e,-t.days):I(R(e,-t.months),Number(e.slice(8))-1)}
function to({from:e,to:t,back:n},r,i){let{date:a,minutes:o}=aa(r,i)
;if(a<e)return null;let s={from:eo(e,n),to:I(e,-1)}
,c=eo(a,n)
;if(a>t||c>s.to)return s;let l=oa(c,Math.max(15,Math.round(o/15)*15),i)
;return{from:sa(oa(s.from,0,i)),to:sa(l)}}
var no=[`15m`,`hour`,`day`,`week`,`month`]
,ro={"15m":[1,0,2],hour:[1,2,14],day:[2,92,366],week:[8,366,z],month:[32,z,z]}
;function io({from:e,to:t}){let n=m(e,t)
;return no.filter(e=>n>=ro[e][0]&&n<=ro[e][2])}
var ao=({from:e,to:t})=>no.find(n=>m(e,t)<=ro[n][1])??`month`
,oo=9e5
,so=(e,t,n)=>e<=n&&t>n-oo
,co=[`unit`,`service`,`queue`,`channel`,`agent`,`bot`,`tag`,`missed_deadline`]
,V=[`unit`,`service`,`queue`,`channel`]
,H=[`received`,`resolved`,`first_reply_time`,`replies_in_time`,`backlog`,`csat`]
,lo=[`received`,`resolved`,`first_reply_time`,`replies_in_time`,`backlog`,`oldest_wait`,`csat`]
,uo=[`first_reply_time`,`replies_in_time`,`csat`,`received`,`resolved`]
,es={title:`chart.received`,bars:[`received`],line:`resolved`}
,ts={title:`table.channels`,columns:lo,bars:!0}
,U={title:`table.inbox`,columns:[`inbox_replies`,`replies_in_time`,`inbox_late`,`inbox_reply_time`]}
,ns={overview:{filters:V,groups:[`channel`],activity:[`started`,`closed`,`received`,`offered`,`inbox_replies`,`inbox_late`,`backlog`],tiles:H,volume:es,trends:uo,heatMap:[`received`,`first_reply_time`],tables:[ts],breakdowns:[`action_outcomes`]},queues:{filters:V,groups:[`queue`,`service`,`unit`],activity:[`received`,`backlog`,`offered`,`answered`,`abandoned`,`turned_away`,`handled`,`inbox_replies`,`inbox_late`],tiles:[...H,`offered`,`answered`,`service_level`,`asa`,`longest_wait`,`abandon_rate`],volume:{title:`chart.volume`,bars:[`answered`,`timed_out`,`abandoned`],line:`received`,more:[`offered`]},trends:[`service_level`,`offered`,`asa`,`longest_wait`,`abandon_rate`,`time_to_abandon`,`first_response_time`,`received`],heatMap:[`received`,`offered`,`service_level`,`asa`,`abandoned`],tables:[{title:`table.queues`,columns:[`received`,`resolved`,`backlog`,`offered`,`answered`,`abandoned`,`timed_out`,`flow_out`,`turned_away`,`follow_ups`,`service_level`,`asa`,`longest_wait`,`abandon_rate`,`first_response_time`,`aht`,`missed_deadlines`]},U],breakdowns:[`wait_histogram`]},agents:{filters:[...V,`agent`],groups:[`agent`],activity:[`received`,`handled`,`signed_in_time`,`inbox_replies`,`inbox_late`,`backlog`],tiles:H,volume:{title:`chart.time`,bars:[`busy_time`,`available_time`,`not_ready_time`]},trends:[`resolved`,`first_reply_time`,`handled`,`aht`,`wrap_up_time`,`response_time`,`acceptance_rate`,`occupancy`],tables:[{title:`table.agents`,columns:[...lo,`survey_answers`],bars:!0},{title:`table.chats`,columns:[`handled`,`aht`,`wrap_up_time`,`agent_first_response_time`,`response_time`,`acceptance_rate`,`offers_missed`,`transfer_rate`,`missed_deadlines`]},{title:`table.time`,columns:[`signed_in_time`,`busy_time`,`available_time`,`not_ready_time`,`occupancy`,`concurrency`,`capacity_utilization`]},U],breakdowns:[`not_ready_reasons`,`dispositions`]},bots:{filters:[`unit`,`service`,`channel`,`bot`],groups:[`bot`],tilesFromTable:!0,activity:[`bot_conversations`,`bot_messages`],tiles:[`bot_conversations`,`bot_containment`,`bot_contained`,`bot_handovers`,`bot_messages`,`csat`],volume:{title:`chart.bots`,bars:[`bot_contained`,`bot_handovers`]},trends:[`bot_containment`,`bot_conversations`],tables:[{title:`table.bots`,columns:[`bot_conversations`,`bot_contained`,`bot_handovers`,`bot_containment`,`bot_messages`,`csat`,`survey_answers`]}],breakdowns:[`bot_results`,`survey_scores`,`bot_lookups`]},channels:{filters:V,groups:[`channel`],activity:[`started`,`closed`,`offered`,`customer_messages`,`inbox_replies`,`inbox_late`,`backlog`],tiles:H,volume:es,trends:[...uo,`first_response_time`,`response_time`,`resolution_time`,`service_level`],tables:[ts,{title:`table.traffic`,columns:[`started`,`customer_messages`,`agent_messages`,`service_level`,`first_response_time`,`response_time`,`resolution_time`]},U],breakdowns:[]},satisfaction:{filters:[...V,`agent`,`tag`],groups:[`queue`,`agent`,`channel`,`service`],activity:[`closed`],tiles:[`csat`,`mean_score`,`survey_answers`,`survey_satisfied`,`survey_response_rate`,`closed`],trends:[`csat`,`mean_score`,`survey_response_rate`],tables:[{title:`table.satisfaction`,columns:[`csat`,`mean_score`,`survey_answers`,`survey_response_rate`],bars:!0}],breakdowns:[`survey_scores`,`dispositions`]},tags:{filters:[...V,`tag`,`missed_deadline`],groups:[`tag`,`missed_deadline`],activity:[`started`,`closed`],tiles:[`received`,`closed`,`response_time`,`aht`,`resolution_time`,`csat`],trends:[],tables:[{title:`table.tags`,columns:[`received`,`closed`,`first_reply_time`,`average_wait`,`first_response_time`,`response_time`,`aht`,`resolution_time`,`csat`,`survey_answers`],bars:!0}],breakdowns:[`dispositions`]}}
,W=ns
,rs=e=>e?Object.keys(ns):[`agents`,`satisfaction`]
,is=[`5`,`10`,`15`,`20`,`30`,`45`,`60`,`90`,`120`,`180`,`300`,`600`]
,G=(e,t)=>e.find(e=>e===t)??e[0]
,as=e=>W[e].tiles.includes(`service_level`)
;function os({from:e,to:t}){return!ui(e)||!ui(t)?`dates`:t<e?`reversed`:m(e,t)>1100?`long`:null}
var K=({range:e,zone:t,time:n,threshold:r,filters:i})=>({from:e.from,to:e.to,zone:t,time:n,service_level:Number(r)||void 0,...i})
,q=e=>Object.entries(e).flatMap(([e,t])=>t?`${encodeURIComponent(e)}=${encodeURIComponent(t)}`:[]).join(`&`)
,ss=`name`
;function cs(e,t,n){let r=n.startsWith(`-`)?-1:1
,i=n.replace(/^-/,``)
,a=t.findIndex(e=>e.key===i)
;return i===`name`?[...e].sort((e,t)=>r*e.name.localeCompare(t.name,void 0,{numeric:!0})):[...e].sort((e,t)=>{let[n,i]=[e.cells[a]?.value??null,t.cells[a]?.value??null]
;return n===null||i===null?Number(n===null)-Number(i===null):r*(n-i)})}
var ls=e=>e.filter(e=>e!==`none`).join()===`other`
;function f(e){let t=`name.${e}`
;return un(t)?O(t):E(e)}
var us=[`none`,`other`,`no_answer`,`external_work`]
,ds=e=>us.includes(e)?f(e):E(e)
,ec=e=>un(`name.result.${e}`)?f(`result.${e}`):ds(e)
,tc=e=>f(`lookup.${e}`)
,nc=e=>f(`action.${e}`)
,rc={unit:e=>E(e,_.value?.units.find(({unit:t})=>t===e)?.title),service:n,queue:rn,channel:e=>e===`web`&&!rt(e)?f(e):g(e),agent:v,bot:e=>E(e,v(e)),tag:t,missed_deadline:f}
,ic=(e,t)=>rc[e](t)
;function Y({definition:e,onClick:t,children:n}){let r=ai()
,[i,o]=oi(!1)
,s=()=>o(!0)
,c=()=>o(!1)
,l=L({isOpen:i,side:`above`,gap:0})
;return ii(()=>{if(!i)return;let e=new AbortController
;return addEventListener(`keydown`,({key:e})=>e===`Escape`&&c(),{signal:e.signal}),addEventListener(`scroll`,l.place,{signal:e.signal,capture:!0}),()=>e.abort()},[i]),!e&&!t?a(C,{children:n}):a(`span`,{onPointerEnter:s,onPointerLeave:c,children:[a(`button`,{ref:l.anchor,type:`button`,class:`term ${t?`sorts`:``}`,"aria-describedby":e&&r,onFocus:s,onBlur:c,onClick:t??s,children:n}),e&&a(`span`,{ref:l.box,id:r,role:`tooltip`,popover:`manual`,children:e})]})}
function ac({title:e,definition:t,note:n,controls:r,half:i,children:o}){let s=ai()
;return a(`section`,{class:`report-card ${i?`half`:``}`,"aria-labelledby":s,children:[a(`header`,{children:[a(`h2`,{id:s,children:a(Y,{definition:t,children:e})}),a(`p`,{class:`grow soft small-text`,children:n}),r]}),o]})}
function X({label:e,value:t,options:n,onChange:r,isActive:i}){return a(`select`,{class:`field ${i?`active`:``}`,"aria-label":e,title:e,value:t,onChange:({currentTarget:e})=>r(e.value),children:n.map(([e,t])=>a(`option`,{value:e,children:t},e))})}
function oc({label:e,value:t,options:n,onChange:r}){let i=ai()
;return a(`fieldset`,{class:`switch`,"aria-label":e,children:n.map(([e,n])=>a(`label`,{children:[a(`input`,{type:`radio`,name:i,checked:e===t,onChange:()=>r(e)}),n]},e))})}
var Z=e([])
;function sc(e){let t=ri(e)
;return t.current=e,si(()=>(Z.value=[...Z.value,t],()=>{Z.value=Z.value.filter(e=>e!==t)
}),[e.title,e.file]),null}
var cc=100
;function lc({cell:{text:e,href:t,heat:n},children:r=e}){return a(t?`a`:`span`,{class:`value ${n??``}`,href:t,children:[n&&a(l,{size:`small`}),r,n&&a(`span`,{class:`unseen`,children:[`, `,O(`target.missed`)]})]})}
function uc({label:e,name:t,columns:n,rows:r,total:i,sort:o,download:s}){let c=(e,t)=>[e,...t.map(({text:e})=>e)]
,l=()=>[[t,...n.map(({title:e})=>e)],...(o?cs(r,n,o.order):r).map(e=>c(e.name,e.cells)),...i?[c(O(`table.total`),i)]:[]]
;return a(sc,{title:e,file:e.toLowerCase().replaceAll(` `,`-`),...s,texts:l})}
function dc(e){let{label:t,name:n,columns:r,rows:i,total:o,sort:s,bars:c}=e
,[l,d]=oi(cc)
,J=s?cs(i,r,s.order):i
,p=i.reduce((e,{cells:t})=>Math.max(e,t[0]?.value??0),1)
,L=e=>e.map((e,t)=>a(`td`,{"data-metric":r[t]?.key,children:a(lc,{cell:e})},t))
,h=({key:e,title:t,definition:n})=>{let r=s?.order===e?`ascending`:s?.order===`-${e}`?`descending`:void 0
;return a(`th`,{scope:`col`,"aria-sort":r,children:a(Y,{definition:n,onClick:s&&(()=>s.onOrder(function(e,t){let[n,r]=t===`name`?[t,`-${t}`]:[`-${t}`,t]
;return e===n?r:n}(s.order,e))),children:[t,r&&a(u,{size:`small`})]})},e)}
;return a(`div`,{class:`scroller`,role:`group`,"aria-label":t,tabIndex:0,children:[a(uc,{...e}),a(`table`,{class:c?`with-bars`:``,children:[a(`thead`,{children:a(`tr`,{children:[h({key:ss,title:n}),c&&a(`td`,{}),r.map(h)]})}),a(`tbody`,{children:J.slice(0,l).map(e=>a(`tr`,{"data-id":e.key,children:[a(`th`,{scope:`row`,children:a(`bdi`,{children:e.href?a(`a`,{href:e.href,children:e.name}):e.name})}),c&&a(`td`,{class:`bar`,children:a(`span`,{style:{width:`${(e.cells[0]?.value??0)/p*100}%`}})}),L(e.cells)]},e.key))}),o&&a(`tfoot`,{children:a(`tr`,{children:[a(`th`,{scope:`row`,children:O(`table.total`)}),c&&a(`td`,{}),L(o)]})})]}),i.length>l&&a(x,{small:!0,class:`more`,onClick:()=>d(l+cc),children:O(`table.more`,{count:i.length-l})})]})}
var Q=`target`
,el={value:null,text:``}
;function tl({view:e,layout:t,half:n}){let{selection:r,table:i}=e.data
,{group:o}=r
,{groups:s,filters:l}=e.tab
,u=O(o===`tag`?`table.tagged`:t.title)
,d=t.columns.filter(e=>e!==`turned_away`||o!==`queue`)
,J=i.rows.some(t=>e.targetOf(t)!==null)
,p=d.flatMap(e=>e===`service_level`&&J?[e,Q]:[e])
,L=i.rows.filter(e=>d.some(t=>e.metrics[t])).map(t=>{let{id:n=``}=t
,r=l.includes(o)&&i.rows.length>1
;return{key:n,name:t.name?E(n,t.name):ic(o,n),href:r?`?${q({...c.value,[o]:n})}`:void 0,cells:p.map(r=>r===Q?function(e,t){let n=e.targetOf(t)
;if(n===null)return{value:n,text:``};let r=A(t.service_level_ms??null,`duration`)
;return{value:n,text:O(`target.within`,{target:ar(n,`ratio`),time:r})}}(e,t):e.cell(r,t,nl(e,n),e.targetOf(t)))}})
;if(N(o)){let t=p.map(t=>t===Q?el:function(e,t){if(e.kind(t)!==`count`||e.data.total.metrics[t]==null)return el;let n=tn(t,e.data.total,e.data.table)
;return{value:n,text:A(n,`count`)}}(e,t))
;t.some(({value:e})=>e)&&L.push({key:``,name:O(`table.remainder.${o}`),cells:t})
}let h=p.map(t=>t===Q?el:N(o)?e.cell(t,e.data.total,{}):e.cell(t,i.total,{of:o}))
,g=[...p,ss].flatMap(e=>[`-${e}`,e])
,_=t===e.tab.tables[0]?`sort`:`sort${e.tab.tables.indexOf(t)+1}`
,v=t.title===`table.time`&&[`service`,`queue`,`channel`].some(e=>e in r.filters)
,y=[(o===`tag`||o===`missed_deadline`)&&O(`table.overlap`),o===`tag`&&!r.filters.tag&&O(`table.without.tag`)]
;return a(ac,{title:u,half:n,note:y.filter(Boolean).join(` `),controls:s.length>1&&a(oc,{label:O(`by`),value:G([o,...s],c.value.by),options:s.map(e=>[e,O(`one.${e}`)]),onChange:e=>S({by:e})}),children:L.length?a(dc,{label:u,name:O(`one.${o}`),columns:p.map(t=>t===Q?{key:t,title:O(Q)}:e.column(t)),rows:L,total:L.length>1?h:void 0,sort:{order:G(g,c.value[_]),onOrder:e=>S({[_]:e})},bars:t.bars,download:t===e.tab.tables[0]?{title:O(`download.table`,{dimension:O(`one.${o}`)}),file:`report-by-${o}`}:void 0}):a(`p`,{children:O(v?`table.noTime`:`table.empty`)})})}
function nl({data:{selection:e}},t){let n=e.group===`tag`?e.filters.tag?.split(`,`)??[]:[]
;return{[e.group]:[...new Set([...n,t])].join()}}
var rl={up:[`replies_in_time`,`service_level`,`csat`,`mean_score`,`survey_response_rate`,`acceptance_rate`,`bot_containment`],down:[`first_reply_time`,`asa`,`average_wait`,`longest_wait`,`abandon_rate`,`aht`,`first_response_time`,`response_time`,`resolution_time`]}
;function il({view:e}){return a(`dl`,{class:`report-tiles`,children:e.tab.tiles.map(t=>a(ol,{view:e,metric:t},t))})}
var al=e=>e.split(/( \D+)/).map((e,t)=>t%2?a(`small`,{children:e},t):e)
;function ol({view:e,metric:t}){let{title:n,definition:r}=e.column(t)
,i=e.cell(t,e.data.total,e.totalScope)
,o=e.kind(t)
,s=t===`service_level`&&e.target!==null&&ar(e.target,o)
;return a(`div`,{class:i.heat,"data-metric":t,children:[a(`dt`,{children:a(Y,{definition:r,children:n})}),a(`dd`,{class:`big`,children:a(lc,{cell:i,children:o===`duration`?a(`span`,{children:al(i.text)}):i.text})}),a(`dd`,{children:t===`backlog`?O(`backlog.oldest`,{time:e.cell(`oldest_wait`,e.data.total,{}).text}):a(sl,{metric:t,current:i.value,previous:e.data.previousTotal?.metrics[t]??null,kind:o})}),s&&a(`dd`,{children:O(i.heat?`target.below`:`target.is`,{target:s})})]})}
function sl({metric:e,current:t,previous:n,kind:r}){if(n===null||n===0&&r===`count`&&t!==0)return a(C,{children:O(`change.none`)});let{direction:i,amount:o=``,isPoints:s}=function(e,t,n){if(e===null||t===null)return null;let r=n===`count`||n===`duration`
,i=e-t
;if(r&&t===0&&i!==0)return null;let a=e=>r?A(e&&e/t,`ratio`):n===`ratio`?k(e*100,1):k(e,2)
,o=a(Math.abs(i))
;return{direction:o===a(0)||A(e,n)===A(t,n)?`same`:i>0?`up`:`down`,amount:o,isPoints:n===`ratio`}}(t,n,r)??{}
;if(i===`same`)return a(C,{children:O(`change.same`)});let c=i&&function(e,t){return rl[t].includes(e)?`better`:rl[t===`up`?`down`:`up`].includes(e)?`worse`:void 0}(e,i)
;return a(C,{children:[i&&a(`b`,{class:c,title:c&&O(`change.${c}`),children:[a(`span`,{"aria-hidden":`true`,children:i===`up`?`↑`:`↓`}),a(`span`,{class:`unseen`,children:O(`change.${i}`)}),` `,s?O(`change.points`,{amount:o}):o,c&&a(`span`,{class:`unseen`,children:[` (`,O(`change.${c}`),`)`]})]}),` `,O(`change.from`,{value:A(n,r)})]})}
var cl=w(async()=>(await b(async()=>{let{Unanswered:e}=await import(`./parts-Unanswered.js`)
;return{Unanswered:e}},__vite__mapDeps([8,1,2,9]),import.meta.url)).Unanswered)
,ll=w(async()=>(await b(async()=>{let{Comments:e}=await import(`./parts-Comments.js`)
;return{Comments:e}},__vite__mapDeps([10,1,2,11]),import.meta.url)).Comments)
,ul=9e5
,dl=({total:e})=>U.columns.some(t=>e.metrics[t])
;function eu({view:e,isBusy:t}){let{data:n,tab:r}=e
,i=!r.activity.some(e=>n.total.metrics[e])
;return a(`div`,{class:`report-body`,"aria-busy":t,children:[a(nu,{data:n}),i?a(ru,{title:O(`empty.title`),text:O(n.selection.tab===`bots`?`empty.bots`:`empty.text`)}):a(tu,{view:e},n.selection.tab)]})}
function tu({view:e}){let{volume:t,trends:n,heatMap:r,tables:i,breakdowns:o}=e.tab
,{selection:s,total:c,backlog:l}=e.data
,u=Object.keys(c.breakdowns.action_outcomes??{}).length>0
,d=n.length&&!t?1:0
,J=o.slice(d).filter(e=>!e.startsWith(`bot_`)&&(e!==`action_outcomes`||u))
,p=s.tab===`satisfaction`
;return a(C,{children:[s.tab===`bots`&&a(C,{children:[a(D,{view:e,metric:`bot_results`,half:!1}),a(`p`,{class:`report-notice`,children:O(`bots.closed`,{closed:e.cell(`bot_conversations`,c,e.totalScope).text})})]}),a(il,{view:e}),t&&a(cn,{view:e,volume:t}),n.length>0&&a(sn,{view:e}),o.slice(0,d).map(t=>a(D,{view:e,metric:t,half:!0},t)),s.tab===`overview`&&!!l?.total.waiting&&a(an,{view:e,backlog:l}),i.filter(t=>t!==U||dl(e.data)).map(t=>a(tl,{view:e,layout:t,half:p},t.title)),r&&a(on,{view:e,metrics:r}),J.map(t=>a(D,{view:e,metric:t,half:p||J.length>1},t)),Object.keys(c.breakdowns.bot_lookups??{}).length>0&&a(C,{children:[a(D,{view:e,metric:`bot_lookups`,half:!1}),a(cl,{selection:s})]}),s.tab===`satisfaction`&&!!c.metrics.survey_answers&&a(ll,{selection:s},q(K(s)))]})}
function nu({data:{selection:e,previous:t,series:n,backlog:r,now:i}}){let{range:o,zone:s}=e
,c=or(o,s)
,l=n.as_of?Date.parse(n.as_of):null
,u=l===null?``:sr(l,s)
,d=Date.parse(n.to)
,J=l!==null&&l<d&&i-l>ul
;return a(C,{children:[a(`p`,{class:`report-period soft small-text`,children:[a(`span`,{children:t?O(`period.compared`,{period:c,previous:or(t,s)}):c}),a(`span`,{children:[u&&O(`period.asOf`,{time:u}),` `,so(Date.parse(n.from),d,i)&&O(`period.provisional`)]})]}),n.backfilling&&a(`p`,{class:`report-notice`,children:O(`backfilling`)}),se(n.total)&&a(`p`,{class:`report-notice`,children:O(`uncounted`)}),r?.partial&&a(`p`,{class:`report-notice`,children:O(`backlog.partial`)}),J&&a(`p`,{class:`report-notice`,children:O(`delayed`,{time:u})})]})}
function ru({title:e,text:t,children:n}){return a(`div`,{class:`report-state`,role:`status`,children:[a(`h2`,{children:e}),a(`p`,{children:t}),n]})}
var iu=`average_wait`
,au=e=>e.includes(`longest_wait`)?[...e,iu]:e
;function ou(e){let{metrics:t}=e
;return t.longest_wait===0&&(t[iu]??null)===null?{...e,metrics:{...t,longest_wait:null}}:e}
var su=e=>({...e,total:ou(e.total),rows:e.rows.map(ou)})
,cu=6e4
;async function lu({filters:e,group:t}){let n=t=>p(`GET /v1/statistics/backlog`,{query:{...e,...t},timeoutMs:cu})
;try{let[e,r]=await Promise.all([n({of:t}),N(t)?n({}):null])
;return{...r??e,rows:e.rows}}catch(e){if(e instanceof T)return null;throw e}}
async function uu(e,t){let{range:n,zone:r,step:i,group:a}=e
,{tiles:o,activity:s,volume:c,trends:l,tables:u,breakdowns:d,heatMap:J,tilesFromTable:L}=W[e.tab]
,h=to(n,t,r)
,g=async(t,n)=>{let r={...K(e),...n,metrics:[...new Set(nn(au(t)))].join()}
;return function(e,t){let n=n=>ct(e.total)||(t?se(n):ct(n))?{...n,metrics:{...n.metrics,...Object.fromEntries(ti.map(e=>[e,null]))}}:n
;return{...e,total:n(e.total),rows:e.rows.map(n)}}(su(await p(`GET /v1/statistics`,{query:r,timeoutMs:cu})),`from`in n)}
,_=[...o,...s,...d]
,v=u.flatMap(e=>e.columns)
,y=[...l,...c?.bars??[],...c?.more??[],...c?.line?[c.line]:[]]
,[ee,S,te,x,ne,b]=await Promise.all([g([..._,...v],{of:a}),g([..._,...y,...N(a)?v:[]],{step:i}),h?g([...o,...l],{...h,step:i}):null,h&&L?g(o,{...h,of:a}):null,J?g(J,{step:`weekday_hour`}):null,o.includes(`backlog`)?lu(e):null])
,re=e=>b?function(e,t,n){let r=(e,t)=>{let r=t?.oldest_since?Math.max(0,n-Date.parse(t.oldest_since)):null
;return{...e,metrics:{...e.metrics,backlog:t?.waiting??0,oldest_wait:r}}}
,[i,a]=[new Map(Object.entries(t.rows)),new Set(e.rows.map(({id:e})=>e))]
,o=[...i.keys()].filter(e=>!a.has(e)).map(e=>({id:e,metrics:{},breakdowns:{}}))
,s=[...e.rows,...o].map(e=>r(e,i.get(e.id??``)))
;return{...e,total:r(e.total,t.total),rows:s}}(e,b,t):e
,ie=re(ee)
,[ae,oe]=L?[ie.total,x?.total]:[re(S).total,te?.total]
;return{selection:e,now:t,previous:h,table:ie,series:S,previousSeries:te,weekdays:ne,backlog:b,total:ae,previousTotal:oe}}
var du=[`conversations`,`participants`,`intervals`,`chat_session_fact`]
,ed={csv:`CSV`,parquet:`Parquet`}
;async function td(e,t){let n=()=>Promise.reject(new T(0))
,r={Authorization:`Bearer ${er.peek()?.token}`}
,i=await fetch(new URL(e,tt),{headers:r}).catch(n)
;if(!i.ok)throw new T(i.status,await i.json().catch(()=>null));let a=URL.createObjectURL(await i.blob().catch(n))
;Object.assign(document.createElement(`a`),{href:a,download:t}).click(),setTimeout(()=>URL.revokeObjectURL(a),6e4)
}
function nd({selection:e,run:t}){let{range:n,zone:r,group:i,step:c,filters:l}=e
,u=(e,r,i,o)=>a(`div`,{class:`row`,children:[a(`span`,{class:`grow`,children:e}),Object.entries(ed).map(([s,c])=>{let l=`${i}?${q({...o,format:s,bom:s===`csv`?`true`:``})}`
,u=()=>td(l,`${r}_${n.from}_${n.to}.${s}`)
;return a(x,{small:!0,"aria-label":`${e}: ${c}`,onClick:()=>t(u),children:c},s)})]},r)
,d=(t,n,r)=>u(t,`metrics-by-${n}`,`v1/statistics`,{...K(e),...r})
,J={from:n.from,to:n.to,zone:r,unit:l.unit}
;return a(o,{label:O(`download`),icon:ne,worded:!0,children:[a(`p`,{children:O(`download.report`)}),Z.value.map(e=>a(`div`,{class:`row`,children:[a(`span`,{class:`grow`,children:e.current.title}),a(x,{small:!0,"aria-label":`${e.current.title}: CSV`,onClick:()=>it(`${e.current.file}_${n.from}_${n.to}.csv`,e.current.texts()),children:`CSV`})]},e.current.file)),a(`p`,{children:O(`download.metrics`)}),d(O(`download.by`,{dimension:O(`one.${i}`)}),i,{of:i}),d(O(`download.by`,{dimension:O(`step`)}),c,{step:c}),s.value&&a(`p`,{children:O(`download.datasets`)}),s.value&&du.map(e=>u(O(`download.${e}`),e,`v1/statistics/export`,{...J,dataset:e}))]})}
var $=e=>S(e,{step:!0})
,rd=[Intl.DateTimeFormat().resolvedOptions().timeZone,`UTC`,...Intl.supportedValuesOf(`timeZone`)]
;function id({selection:e,defaultZone:t}){let{tab:n,zone:r,time:i,threshold:o,filters:s}=e
,c=new Set([t,...rd,r])
;return a(`div`,{class:`report-filters`,role:`group`,"aria-label":O(`filters`),children:[a(ad,{selection:e}),W[n].filters.map(e=>a(od,{dimension:e,filters:s},e)),Object.keys(s).length>0&&a(x,{small:!0,bare:!0,onClick:()=>$(Object.fromEntries(co.map(e=>[e,``]))),children:O(`filters.clear`)}),a(`span`,{class:`grow`}),as(n)&&(n===`queues`||o)&&a(X,{label:O(`threshold`),value:o,isActive:o!==``,options:[[``,O(`threshold.configured`)],...is.map(e=>[e,O(`threshold.within`,{time:A(e*1e3,`duration`)})])],onChange:e=>$({service_level:e})}),a(X,{label:O(`zone`),value:r,options:[...c].map(e=>[e,e.replaceAll(`_`,` `)]),onChange:e=>$({zone:e})}),a(oc,{label:O(`time`),value:i,options:[[`clock`,O(`time.clock`)],[`business`,O(`time.business`)]],onChange:e=>$({time:e})})]})}
function ad({selection:{preset:e,range:t}}){let n={range:``,from:t.from,to:t.to}
,r=e=>a(`input`,{type:`date`,class:`field`,"aria-label":O(`range.${e}`),value:t[e],onChange:({currentTarget:{value:t}})=>ui(t)&&S({...n,[e]:t})})
;return a(C,{children:[a(X,{label:O(`range`),value:e,options:[...la,`custom`].map(e=>[e,O(`range.${e}`)]),onChange:e=>$(e===`custom`?n:{range:e,from:``,to:``,step:``})}),e===`custom`&&[r(`from`),r(`to`)]]})}
function od({dimension:e,filters:t}){let n=t[e]??``
,r=e===`agent`&&!s.value?[]:function(e,t){let{units:n=[],services:r=[],queues:i=[],channels:a=[],agents:o=[],tags:s=[]}=_.value??{}
,c=e=>!t||(`unit`in e?e.unit===t:e.units.includes(t))
;return{unit:()=>n.map(e=>e.unit),service:()=>r.filter(c).map(e=>e.service),queue:()=>i.filter(c).map(e=>e.queue),channel:()=>[`web`,...a.map(e=>e.channel)],agent:()=>o.filter(c).map(e=>e.agent),bot:()=>[],tag:()=>s.filter(c).map(e=>e.tag),missed_deadline:()=>[]}[e]()}(e,t.unit)
;if(e===`agent`&&s.value&&d.value){let i=r.map(t=>({value:t,label:ic(e,t),hint:t}))
;return a(et,{label:O(`one.agent`),choices:i,chosen:ic(e,n),unit:t.unit,onChange:e=>$({agent:e})})}if(!n&&r.length<(e===`tag`?1:2))return null;let i=[...new Set([...r,n])].flatMap(t=>t?[[t,ic(e,t)]]:[])
;return i.sort(([,e],[,t])=>e.localeCompare(t)),a(X,{label:O(`one.${e}`),value:n,isActive:n!==``,options:[[``,O(`all.${e}`)],...i],onChange:t=>$({[e]:t})})}
var sd={count:`count`,milliseconds:`duration`,ratio:`ratio`,number:`decimal`}
,cd={abandon_rate:`abandoned`,transfer_rate:`transfers`}
,ld=class{constructor(e,t){this.data=e,this.tab=W[e.selection.tab],this.metrics=new Map([...t.metrics,...t.breakdowns].map(e=>[e.name,e])),this.target=en(e.table.rows.map(e=>this.targetOf(e))),this.totalScope=this.tab.tilesFromTable?{of:e.selection.group}:{}
}
targetOf({service_level_target:e}){return e===void 0||this.data.selection.threshold?null:e/100}
kind(e){return dt(e)?e===`backlog`?`count`:`duration`:sd[this.metrics.get(e)?.unit??`number`]}
column(e){let t=dt(e)?O(`defined.${e}`):ue(e)||this.metrics.get(e)?.definition
;return{key:e,title:O(`metric.${e}`),definition:t}}
cell(e,t,n,r=this.target){let i=t?.metrics[e]??null
;return e===`oldest_wait`&&i!==null?{value:i,text:st(i/1e3)}:{...this.linked(e,i,n),heat:e===`service_level`?ce(i,r):``}}
linked(e,t,n){let r=this.kind(e)
,i=cd[e]
,a=t!==null&&(t>0||r!==`count`&&!i)
,o=O(`metric.${e}`)
,s={metric:i??e,label:o,...K(this.data.selection),...n}
,c=a&&this.metrics.get(e)?.drill_down
;return{value:t,text:A(t,r),href:c?`${ae({view:`all`})}&${q(s)}`:void 0}}
part(e,t,n){let r=`${O(`metric.${e}`)}: ${n}`
;return this.linked(e,this.data.total.breakdowns[e]?.[t]??0,{...this.totalScope,part:t,label:r})}
}
,ud=6e4
,dd=1e4
,ef=31
;function tf(){let e=er.value
;return e?a(nf,{who:e},e.agent):a(J,{})}
function nf({who:e}){let t=ei(()=>new ee(e,{store:new oe(`sessionStorage`,`holdfast.reports.`),onFrame:()=>{},onConnect:()=>void h()}),[])
;si(()=>(t.start(),()=>t.stop()),[]);
let n=ut(!1)
,r=lt(()=>af(n,p(`GET /v1/statistics/metrics`,{})),``)
;return a(ie,{page:`reports`,socket:t,children:a(`main`,{class:`reports`,onClick:rf,children:r.data.value?a(of,{catalog:r.data.value}):a(C,{children:[a(`h1`,{children:O(`title`)}),r.problem.value?a(lf,{problem:r.problem.value}):a(sf,{isRetrying:n.value})]})})})}
function rf(e){let t=e.target.closest(`a`)?.getAttribute(`href`)
;if(!t?.startsWith(`?`)||e.ctrlKey||e.metaKey||e.shiftKey)return;e.preventDefault();
let n=Object.keys(c.value).map(e=>[e,``])
;S(Object.fromEntries([...n,...new URLSearchParams(t)]),{step:!0})
}
async function af(e,t){try{let n=await t
;return e.value=!1,n}catch(t){throw e.value=t instanceof T&&t.retryable,t}}
function of({catalog:e}){let t=function(e,t){let n=G(rs(t.isSupervisor),e.tab)
,r=e.zone??t.zone
,i=aa(t.now,ra(r)?r:`UTC`).date
,{from:a=e.to,to:o=i}=e
,s=a?`custom`:G([`7d`,...la],e.range)
,c={from:a??i,to:o,back:{days:1}}
,l=a?os(c):null
,u=s===`custom`?l?c:da(c.from,o):ua(s,i)
,d=W[n].filters.filter(n=>e[n]&&(t.isSupervisor||n!==`agent`))
;return{tab:n,preset:s,range:u,zone:r,step:G([ao(u),...io(u)],e.step),group:G(t.isSupervisor?W[n].groups:[`agent`,...W[n].groups],e.by),time:G([`clock`,`business`],e.time),threshold:as(n)?G([``,...is],e.service_level):``,filters:Object.fromEntries(d.map(t=>[t,e[t]])),error:ra(r)?l:`zone`}}(c.value,{zone:e.zone,now:at.now(),isSupervisor:s.value})
,{loaded:n,isBusy:r,problem:i,isRetrying:o}=function(e){let t=ut(!1)
,[n,r]=oi(0)
,{data:i,problem:a}=lt(async()=>e.error?null:af(t,uu(e,at.now())),JSON.stringify(e),n)
,o=ri(null)
;return(i.value||a.value)&&(o.current=i.value),si(()=>{let{series:n,now:a=0}=i.value??{}
,o=n&&Date.parse(n.to)>a-864e5
,s=m(e.range.from,e.range.to)<=ef
;if(!n?.backfilling&&!(o&&s))return;let c=setInterval(()=>document.hidden||t.peek()||r(e=>e+1),n?.backfilling&&s?dd:ud)
;return()=>clearInterval(c)},[i.value]),{loaded:o.current,isBusy:!i.value,problem:a.value,isRetrying:t.value}}(t)
,l=de(cf)
,u=[n&&o&&O(`retrying`),l.error.value&&O(`download.failed`,{reason:l.error.value})]
;return a(C,{children:[a(`header`,{children:[a(`h1`,{children:O(`title`)}),a(`nav`,{class:`report-tabs`,"aria-label":O(`title`),children:rs(s.value).map(e=>a(`a`,{href:`?${q({...c.value,tab:e})}`,"aria-current":e===t.tab?`page`:void 0,children:O(e===`agents`&&!s.value?`tab.own`:`tab.${e}`)},e))}),a(`span`,{class:`soft`,role:`status`,children:l.busy.value&&O(`download.busy`)}),e.sample&&a(`span`,{class:`chip`,children:O(`sample`)}),!t.error&&a(nd,{selection:t,run:l.run})]}),a(id,{selection:t,defaultZone:e.zone}),u.some(Boolean)&&a(`p`,{class:`report-notice`,role:`alert`,children:u.filter(Boolean).join(` `)}),t.error?a(ru,{title:O(`error.title`),text:O(`error.${t.error}`,{count:z})}):i?a(lf,{problem:i}):n?a(eu,{view:new ld(n,e),isBusy:r}):a(sf,{isRetrying:o})]})}
function sf({isRetrying:e}){return a(`p`,{class:`report-state`,role:`status`,children:O(e?`retrying`:`loading`)})}
function cf(e){return e.status===403?O(`error.forbidden`):e.code===`malformed_query`?O(`error.query`,{detail:te(e.detail??``)}):ot(e)}
function lf({problem:e}){return a(ru,{title:O(`error.title`),text:cf(e.details),children:location.search&&a(`a`,{href:`?`,children:O(`error.reset`)})})}
export{ur as C,O as D,le as E,ar as S,A as T,io as _,ac as a,sr as b,nc as c,ls as d,K as f,so as g,is as h,X as i,ds as l,q as m,dc as n,Y as o,G as p,uc as r,tc as s,tf as t,ec as u,sa as v,dr as w,cr as x,lr as y};