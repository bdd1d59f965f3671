const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./charts-Backlog.js`,`./shared.js`,`./shared.css`,`./Chart.js`,`./scales.js`,`./charts-Breakdown.js`,`./charts-HeatMap.js`,`./charts-Trends.js`,`./parts-Unanswered.js`,`./Unanswered.css`,`./parts-Comments.js`,`./Comments.css`]))=>i.map(i=>d[i])
;import{$n as e,$r as t,C as n,Cn as r,Dr as i,En as a,F as o,Gn as s,Hn as c,Hr as l,Ht as u,In as d,J as f,Jn as p,L as m,Ln as h,Mn as g,Nn as _,On as v,Or as y,R as ee,S as b,Tr as te,Tt as x,Ut as ne,Vr as S,Wr as C,X as re,Z as ie,_r as ae,ai as oe,c as se,ci as w,ei as ce,er as le,ft as ue,g as de,gr as et,ii as tt,jn as nt,l as rt,lt as T,mr as it,mt as at,nt as ot,oi as st,pt as ct,qr as lt,ri as ut,s as dt,si as en,st as tn,vr as E,wr as D,zn as nn}from"./shared.js";var rn=T(async()=>(await S(async()=>{let{Backlog:e}=await import(`./charts-Backlog.js`)
;return{Backlog:e}},__vite__mapDeps([0,1,2,3,4]),import.meta.url)).Backlog)
,an=T(async()=>(await S(async()=>{let{Breakdown:e}=await import(`./charts-Breakdown.js`)
;return{Breakdown:e}},__vite__mapDeps([5,3,1,2,4]),import.meta.url)).Breakdown)
,on=T(async()=>(await S(async()=>{let{HeatMap:e}=await import(`./charts-HeatMap.js`)
;return{HeatMap:e}},__vite__mapDeps([6,1,2,4]),import.meta.url)).HeatMap)
,sn=T(async()=>(await S(async()=>{let{Trend:e}=await import(`./charts-Trends.js`)
;return{Trend:e}},__vite__mapDeps([7,1,2,3,4]),import.meta.url)).Trend)
,cn=T(async()=>(await S(async()=>{let{Volume:e}=await import(`./charts-Trends.js`)
;return{Volume:e}},__vite__mapDeps([7,1,2,3,4]),import.meta.url)).Volume)
,ln={title:`Reports`,sample:`Sample data`,"tab.overview":`Overview`,"tab.queues":`Queues`,"tab.agents":`Agents`,"tab.own":`My figures`,"tab.bots":`Bots`,"tab.channels":`Channels`,"tab.satisfaction":`Satisfaction`,"tab.tags":`Tags`,filters:`Filters`,"filters.clear":`Clear filters`,range:`Period`,"range.today":`Today`,"range.yesterday":`Yesterday`,"range.7d":`Last 7 days`,"range.30d":`Last 30 days`,"range.90d":`Last 90 days`,"range.week":`This week`,"range.last_week":`Last week`,"range.month":`This month`,"range.last_month":`Last month`,"range.year":`This year`,"range.custom":`Custom period`,"range.from":`First day`,"range.to":`Last day`,zone:`Time zone`,time:`Time basis`,"time.clock":`Clock time`,"time.business":`Business hours`,step:`Interval`,"step.15m":`By 15 minutes`,"step.hour":`By hour`,"step.day":`By day`,"step.week":`By week`,"step.month":`By month`,threshold:`Service level threshold`,"threshold.configured":`Configured threshold`,"threshold.within":`Answered within {time}`,by:`Group by`,"one.unit":`Unit`,"one.service":`Service`,"one.queue":`Queue`,"one.channel":`Channel`,"one.agent":`Agent`,"one.bot":`Bot`,"one.tag":`Tag`,"one.missed_deadline":`Missed deadline`,"all.unit":`All units`,"all.service":`All services`,"all.queue":`All queues`,"all.channel":`All channels`,"all.agent":`All agents`,"all.bot":`All bots`,"all.tag":`All tags`,"all.missed_deadline":`All deadlines`,"name.web":`Web chat`,"name.none":`None`,"name.other":`Other`,"name.first":`First reply`,"name.next":`Next reply`,"name.idle":`Inactivity`,"name.no_answer":`Missed offers`,"name.external_work":`Work in another system`,"period.compared":`{period}, compared with {previous}.`,"period.asOf":`Data as of {time}.`,"period.provisional":`The last 15 minutes are provisional.`,"change.up":`up`,"change.down":`down`,"change.better":`better`,"change.worse":`worse`,"change.same":`No change`,"change.points":`{amount} pts`,"change.from":`from {value}`,"change.none":`No earlier figure`,target:`Target`,"target.is":`Target {target}`,"target.within":`{target} in {time}`,"target.below":`Below the {target} target`,"target.missed":`below target`,"chart.table":`Table`,"chart.image":`Chart: {title}. The Table button shows its figures.`,"chart.provisional":`provisional`,"chart.metric":`Metric of the trend`,"chart.trend":`Trend`,"chart.previous":`Previous period`,"chart.volume":`Queue volume`,"chart.bots":`Bot outcomes`,"chart.time":`Agent time`,"chart.cumulative":`Cumulative share`,"comments.title":`Survey comments`,"comments.score":`Score {score}`,"comments.loading":`Loading comments…`,"comments.none":`No comments in these ratings.`,"comments.read":{one:`From the newest rating`,other:`From the newest {count} ratings`},"comments.more":`Read older ratings`,"heat.title":`By weekday and hour`,"heat.metric":`Metric of the heat map`,"heat.day":`Day`,"heat.peak":`Highest: {value}, {day} {hour}`,"heat.low":`Lowest: {value}, {day} {hour}`,"part.wait_histogram":`Wait`,"part.dispositions":`Outcome`,"part.survey_scores":`Score`,"part.action_outcomes":`Outcome`,"name.action.ok":`Done`,"name.action.refused":`Failed or rejected`,"name.action.declined":`Declined`,"name.action.expired":`Expired`,"name.action.unknown":`Unclear, passed to a person`,"part.bot_lookups":`Outcome`,"name.lookup.offered":`Articles offered`,"name.lookup.answered":`Answer generated`,"name.lookup.fallback":`Model failed, articles offered`,"name.lookup.helpful":`Helped`,"name.lookup.not_found":`Nothing found`,"name.lookup.declined":`Model declined`,"name.lookup.rejected":`Did not help`,"unanswered.title":`Unanswered questions`,"unanswered.note":`The latest 200, filtered only by unit, service and channel`,"unanswered.none":`There are none in this period.`,"unanswered.near":`Nearest article: {title}`,"unanswered.far":`No similar article`,"unanswered.open":`Open the conversation`,"unanswered.improve":`Add to this article`,"unanswered.write":`Write an article`,"unanswered.download":`Download questions`,"bots.all":`Includes conversations that are still open.`,"bots.closed":`Containment and handovers below cover closed conversations only ({closed}). Handovers that are still open are missing, so containment is too high until they close.`,"name.result.solved":`Solved`,"name.result.agent":`Handed over by the bot`,"name.result.handed_over":`Handed over after silence`,"part.bot_results":`Result`,"part.not_ready_reasons":`Reason`,"table.total":`Total`,"table.more":`Show more ({count} remaining)`,"table.count":`Count`,"table.duration":`Time`,"table.share":`Share`,"table.noDispositions":`An outcome counts as Other unless its service lists it. An admin can add the codes in the console, in the service’s Outcomes setting.`,"table.empty":`Nothing was recorded in this period.`,"table.queues":`Queue performance`,"table.agents":`Agent performance`,"table.time":`Time by state`,"table.bots":`Bot performance`,"table.channels":`Channel performance`,"table.satisfaction":`Satisfaction in detail`,"table.tags":`Conversations`,"table.overlap":`A conversation counts in every row that applies, so rows can add up to more than the total.`,"table.remainder.queue":`No queue`,"table.remainder.agent":`Unassigned or bot`,"table.without.tag":`Conversations without a tag count in the tiles, but not in this table.`,"table.tagged":`Tagged conversations`,"table.noTime":`Agent time belongs to no service, queue or channel. Clear those filters to see it.`,download:`Download`,"download.report":`This report`,"download.table":`{dimension} table`,"download.series":`Over time`,"download.metrics":`All metrics, for analysis tools`,"download.by":`Per {dimension}`,"download.datasets":`Raw data for this period and unit`,"download.conversations":`Conversations`,"download.participants":`Participants`,"download.intervals":`Quarter-hour intervals`,"download.chat_session_fact":`Info Mart chat sessions`,"download.busy":`Preparing the file…`,"download.failed":`The download failed. {reason}`,loading:`Loading the report…`,retrying:`The server cannot provide the report right now. This page keeps trying.`,backfilling:`Earlier conversations are still being added, newest first, so figures may be too low. This page refreshes automatically.`,delayed:`Figures are delayed: nothing after {time} is included. If this continues, tell your administrator.`,"empty.title":`No activity in this period`,"empty.text":`Choose a longer period or fewer filters. New conversations appear within a few minutes.`,"empty.bots":`No customer wrote to a bot. Choose a longer period or fewer filters.`,"error.title":`This report cannot be shown`,"error.reset":`Open the default report`,"error.dates":`The link has an invalid date. Choose a period above.`,"error.reversed":`The last day is before the first day. Change one of the dates.`,"error.long":`A report covers at most {count} days. Choose a shorter period.`,"error.zone":`The link has an unknown time zone. Choose a time zone above.`,"error.forbidden":`You do not have access to these figures. Supervisors see their units, and agents see their own work.`,"error.query":`Choose a shorter period or fewer filters. The server reported: {detail}`,uncounted:`Received, Resolved and First reply omit conversations that were counted before version 0.6.0. To add those that were not erased, an administrator runs “holdfast statistics rebuild”.`,"chart.received":`Received and resolved`,"table.chats":`Live chats`,"table.traffic":`Messages and queues`,"backlog.ages":`Backlog by age`,"backlog.places":`Where customers wait`,"backlog.now":`Now, whatever the period`,"backlog.place":`List`,"backlog.queued":`In a queue`,"backlog.inbox":`In the inbox`,"backlog.snoozed":`Snoozed`,"backlog.follow_up":`Follow-up`,"backlog.oldest":`Oldest wait: {time}`,"backlog.partial":`The backlog is incomplete, because a list is too long to count or a node does not respond.`,"defined.backlog":`Customers who wait for an answer now: in a queue, in the inbox, snoozed or as a follow-up.`,"defined.oldest_wait":`The longest wait in the backlog, in clock time.`,"metric.received":`Received`,"metric.resolved":`Resolved`,"metric.first_reply_time":`First reply`,"metric.backlog":`Backlog now`,"metric.oldest_wait":`Oldest wait`,"table.inbox":`Inbox`,"metric.inbox_replies":`Replies`,"metric.replies_in_time":`Replies in time`,"metric.inbox_late":`Missed targets`,"metric.inbox_reply_time":`Reply time`,"metric.started":`Conversations`,"metric.closed":`Closed`,"metric.follow_ups":`Needed follow-up`,"metric.turned_away":`Turned away`,"metric.offered":`Offered`,"metric.answered":`Answered`,"metric.abandoned":`Abandoned`,"metric.timed_out":`Timed out`,"metric.flow_out":`Flow-out`,"metric.service_level":`Service level`,"metric.abandon_rate":`Abandon rate`,"metric.asa":`Speed of answer`,"metric.average_wait":`Average wait`,"metric.longest_wait":`Longest wait`,"metric.time_to_abandon":`Time to abandon`,"metric.first_response_time":`First response`,"metric.agent_first_response_time":`Response after accepting`,"metric.response_time":`Response time`,"metric.resolution_time":`Resolution time`,"metric.missed_deadlines":`Missed deadlines`,"metric.handled":`Handled`,"metric.aht":`Handle time`,"metric.wrap_up_time":`Wrap-up`,"metric.offers_missed":`Offers missed`,"metric.acceptance_rate":`Acceptance rate`,"metric.transfer_rate":`Transfer rate`,"metric.signed_in_time":`Signed in`,"metric.busy_time":`Busy`,"metric.available_time":`Available`,"metric.not_ready_time":`Unavailable`,"metric.occupancy":`Occupancy`,"metric.concurrency":`Concurrency`,"metric.capacity_utilization":`Capacity used`,"metric.bot_conversations":`Bot conversations`,"metric.bot_contained":`Contained`,"metric.bot_handovers":`Handed over`,"metric.bot_containment":`Containment`,"metric.bot_messages":`Bot messages`,"metric.customer_messages":`Customer messages`,"metric.agent_messages":`Agent messages`,"metric.csat":`Satisfaction`,"metric.mean_score":`Mean score`,"metric.survey_answers":`Ratings`,"metric.survey_satisfied":`Satisfied`,"metric.survey_response_rate":`Response rate`,"metric.wait_histogram":`Wait before answer`,"metric.dispositions":`Outcomes`,"metric.survey_scores":`Scores`,"metric.action_outcomes":`Actions by outcome`,"metric.bot_lookups":`Article lookups`,"metric.bot_results":`Bot results`,"metric.not_ready_reasons":`Unavailable by reason`}
,O=l(ln,{de:()=>S(()=>import(`./reports-de.js`),[],import.meta.url)})
,un=e=>e in ln
,dn=Object.keys(ln).flatMap(e=>e.match(/^metric\.(.*)/)?.[1]??[])
,er=l(Object.fromEntries(dn.map(e=>[e,``])),{de:()=>S(()=>import(`./reports-definitions-de.js`),[],import.meta.url)})
,tr=6e4
,nr=36e5
,rr=new Map
;function ir(e,t){let n=`${C.value} ${JSON.stringify(t)}`
;return rr.has(n)||rr.set(n,new e(C.value,t)),rr.get(n)}
var k=(e,t,n={})=>ir(Intl.NumberFormat,{minimumFractionDigits:t,maximumFractionDigits:t,...n}).format(e)
;function A(e,t){return e===null?`–`:t===`duration`?ot(e/1e3):t===`ratio`?k(e,1,{style:`percent`}):k(e,t===`count`?0:2)}
function ar(e,t){if(t===`ratio`)return k(e,0,{style:`percent`});if(t===`duration`&&e>=tr){let[t,n]=e>=nr?[`hours`,nr]:[`minutes`,tr]
;return i(`wait.${t}`,{count:k(e/n,0,{maximumFractionDigits:+(e<10*n)})})}return t===`duration`?A(e,t):k(e,0,e<1e4?{}:{notation:`compact`})}
function or(e,t,n){if(e===null||t===null)return null;let r=n===`count`||n===`duration`
,i=e-t
;if(r&&t===0&&i!==0)return null;let a=e=>r?A(e&&e/t,`ratio`):n===`ratio`?k(e*100,1):k(e,2)
,o=a(Math.abs(i))
;return{direction:o===a(0)||A(e,n)===A(t,n)?`same`:i>0?`up`:`down`,amount:o,isPoints:n===`ratio`}}
var j=(e,t)=>ir(Intl.DateTimeFormat,{timeZone:e,...t})
,M={day:`numeric`,month:`short`}
;function sr({from:e,to:t},n){return(e.includes(`T`)?j(n,{...M,...y}):j(`UTC`,{...M,year:`numeric`})).formatRange(new Date(e),new Date(t))}
var cr=(e,t)=>j(t,{...M,...y}).format(e)
;function lr(e,t,n,r){if(n===`month`)return j(r,{month:`long`,year:`numeric`}).format(e);if(n===`week`)return j(r,M).formatRange(e,t-1);let i=n===`day`?{}:{...y,timeZoneName:`shortOffset`}
;return j(r,{weekday:`short`,...M,...i}).format(e)}
var ur=e=>j(`UTC`,y).format(e*nr)
;function dr(e){let t=j(`UTC`,{hour:`numeric`})
;return t.resolvedOptions().hour12?t.format(e*nr):String(e).padStart(2,`0`)}
function ei(e,t,n,r){if(t===`month`)return j(n,{month:`short`,year:`numeric`}).format(e);let i=t===`hour`||t===`15m`?j(n,y).format(e):``
;return i&&(r||i!==ur(0))?i:j(n,M).format(e)}
var ti=e=>j(`UTC`,{weekday:`short`}).format(Date.UTC(2024,0,e))
,ni=[`received`,`resolved`,`first_reply_time`]
,ri=[`started`,`closed`,`classified`]
,ii=e=>e===`backlog`||e===`oldest_wait`
,ai=e=>[...e,...e.some(e=>ni.includes(e))?ri:[]].filter(e=>!ii(e))
;function oi({metrics:e}){let t=e.classified
;return t!=null&&t<(e.started??0)+(e.closed??0)}
var si=e=>oi(e)&&!e.metrics.classified
,N=e=>e===`agent`||e===`queue`
,ci=(e,t,{rows:n})=>Math.max(0,(t.metrics[e]??0)-n.reduce((t,n)=>t+(n.metrics[e]??0),0))
;function li(e,t,n){let r=(e,t)=>{let r=t?.oldest_since?Math.max(0,n-Date.parse(t.oldest_since)):null
;return{...e,metrics:{...e.metrics,backlog:t?.waiting??0,oldest_wait:r}}}
,[i,a]=[new Map(Object.entries(t.rows)),new Set(e.rows.map(({id:e})=>e))]
,o=[...i.keys()].filter(e=>!a.has(e)).map(e=>({id:e,metrics:{},breakdowns:{}}))
,s=[...e.rows,...o].map(e=>r(e,i.get(e.id??``)))
;return{...e,total:r(e.total,t.total),rows:s}}
var ui=6e4
,P=864e5
,F=e=>new Date(`${e}T00:00:00Z`)
,I=e=>new Date(e).toISOString().slice(0,10)
,di=e=>/^[12]\d{3}-\d\d-\d\d$/.test(e)&&!Number.isNaN(+F(e))&&I(+F(e))===e
,L=(e,t)=>I(+F(e)+t*P)
,R=(e,t)=>(+F(t)-F(e))/P+1
,ea=e=>L(e,-((F(e).getUTCDay()+6)%7))
;function z(e,t=0){let n=F(e)
;return I(Date.UTC(n.getUTCFullYear(),n.getUTCMonth()+t,1))}
var ta=e=>L(z(e,1),-1)
,na=new Map
;function ra(e){let t=`numeric`
,n={year:t,month:t,day:t,hour:t,minute:t}
,r=na.get(e)??new Intl.DateTimeFormat(`en-US`,{timeZone:e,hourCycle:`h23`,...n})
;return na.set(e,r),r}
function ia(e){try{return ra(e),/^[a-z]/i.test(e)}catch{return!1}}
function aa(e,t){let n=ra(t).formatToParts(e)
,r=e=>Number(n.find(({type:t})=>t===e)?.value)
;return Date.UTC(r(`year`),r(`month`)-1,r(`day`),r(`hour`),r(`minute`))}
function oa(e,t){let n=aa(e,t)
;return{date:I(n),minutes:n%P/ui}}
function sa(e,t,n){let r=+F(e)+t*ui
,i=e=>r-(aa(e,n)-e)
,a=i(r-P)
;return[a,i(r+P)].find(e=>aa(e,n)===r)??a}
var ca=e=>`${new Date(e).toISOString().slice(0,19)}Z`
,B=1100
,V=e=>t=>({from:L(t,1-e),to:t,back:{days:e}})
,la={today:V(1),yesterday:e=>V(1)(L(e,-1)),"7d":V(7),"30d":V(30),"90d":V(90),week:e=>({from:ea(e),to:e,back:{days:7}}),last_week:e=>V(7)(L(ea(e),-1)),month:e=>({from:z(e),to:e,back:{months:1}}),last_month:e=>eo(z(e,-1),L(z(e),-1)),year:e=>({from:`${e.slice(0,4)}-01-01`,to:e,back:{months:12}})}
,ua=Object.keys(la)
,da=(e,t)=>la[e](t)
;function eo(e,t){let n=R(e,t)
;return{from:e,to:t,back:e===z(e)&&t===ta(t)?{months:Math.round(n/30.44)}:{days:n}}}
function to(e,t){return`days`in t?L(e,-t.days):L(z(e,-t.months),Number(e.slice(8))-1)}
function no({from:e,to:t,back:n},r,i){let{date:a,minutes:o}=oa(r,i)
;if(a<e)return null;let s={from:to(e,n),to:L(e,-1)}
,c=to(a,n)
;if(a>t||c>s.to)return s;let l=sa(c,Math.max(15,Math.round(o/15)*15),i)
;return{from:ca(sa(s.from,0,i)),to:ca(l)}}
var ro=[`15m`,`hour`,`day`,`week`,`month`]
,io={"15m":[1,0,2],hour:[1,2,14],day:[2,92,366],week:[8,366,B],month:[32,B,B]}
;function ao({from:e,to:t}){let n=R(e,t)
;return ro.filter(e=>n>=io[e][0]&&n<=io[e][2])}
var oo=({from:e,to:t})=>ro.find(n=>R(e,t)<=io[n][1])??`month`
,so=9e5
,co=(e,t,n)=>e<=n&&t>n-so
,lo=[`unit`,`service`,`queue`,`channel`,`agent`,`bot`,`tag`,`missed_deadline`]
,H=[`unit`,`service`,`queue`,`channel`]
,U=[`received`,`resolved`,`first_reply_time`,`replies_in_time`,`backlog`,`csat`]
,uo=[`received`,`resolved`,`first_reply_time`,`replies_in_time`,`backlog`,`oldest_wait`,`csat`]
,es=[`first_reply_time`,`replies_in_time`,`csat`,`received`,`resolved`]
,ts={title:`chart.received`,bars:[`received`],line:`resolved`}
,ns={title:`table.channels`,columns:uo,bars:!0}
,W={title:`table.inbox`,columns:[`inbox_replies`,`replies_in_time`,`inbox_late`,`inbox_reply_time`]}
,rs={overview:{filters:H,groups:[`channel`],activity:[`started`,`closed`,`received`,`offered`,`inbox_replies`,`inbox_late`,`backlog`],tiles:U,volume:ts,trends:es,heatMap:[`received`,`first_reply_time`],tables:[ns],breakdowns:[`action_outcomes`]},queues:{filters:H,groups:[`queue`,`service`,`unit`],activity:[`received`,`backlog`,`offered`,`answered`,`abandoned`,`turned_away`,`handled`,`inbox_replies`,`inbox_late`],tiles:[...U,`offered`,`answered`,`service_level`,`asa`,`longest_wait`,`abandon_rate`],volume:{title:`chart.volume`,bars:[`answered`,`timed_out`,`abandoned`],line:`received`,more:[`offered`]},trends:[`service_level`,`offered`,`asa`,`longest_wait`,`abandon_rate`,`time_to_abandon`,`first_response_time`,`received`],heatMap:[`received`,`offered`,`service_level`,`asa`,`abandoned`],tables:[{title:`table.queues`,columns:[`received`,`resolved`,`backlog`,`offered`,`answered`,`abandoned`,`timed_out`,`flow_out`,`turned_away`,`follow_ups`,`service_level`,`asa`,`longest_wait`,`abandon_rate`,`first_response_time`,`aht`,`missed_deadlines`]},W],breakdowns:[`wait_histogram`]},agents:{filters:[...H,`agent`],groups:[`agent`],activity:[`received`,`handled`,`signed_in_time`,`inbox_replies`,`inbox_late`,`backlog`],tiles:U,volume:{title:`chart.time`,bars:[`busy_time`,`available_time`,`not_ready_time`]},trends:[`resolved`,`first_reply_time`,`handled`,`aht`,`wrap_up_time`,`response_time`,`acceptance_rate`,`occupancy`],tables:[{title:`table.agents`,columns:[...uo,`survey_answers`],bars:!0},{title:`table.chats`,columns:[`handled`,`aht`,`wrap_up_time`,`agent_first_response_time`,`response_time`,`acceptance_rate`,`offers_missed`,`transfer_rate`,`missed_deadlines`]},{title:`table.time`,columns:[`signed_in_time`,`busy_time`,`available_time`,`not_ready_time`,`occupancy`,`concurrency`,`capacity_utilization`]},W],breakdowns:[`not_ready_reasons`,`dispositions`]},bots:{filters:[`unit`,`service`,`channel`,`bot`],groups:[`bot`],tilesFromTable:!0,activity:[`bot_conversations`,`bot_messages`],tiles:[`bot_conversations`,`bot_containment`,`bot_contained`,`bot_handovers`,`bot_messages`,`csat`],volume:{title:`chart.bots`,bars:[`bot_contained`,`bot_handovers`]},trends:[`bot_containment`,`bot_conversations`],tables:[{title:`table.bots`,columns:[`bot_conversations`,`bot_contained`,`bot_handovers`,`bot_containment`,`bot_messages`,`csat`,`survey_answers`]}],breakdowns:[`bot_results`,`survey_scores`,`bot_lookups`]},channels:{filters:H,groups:[`channel`],activity:[`started`,`closed`,`offered`,`customer_messages`,`inbox_replies`,`inbox_late`,`backlog`],tiles:U,volume:ts,trends:[...es,`first_response_time`,`response_time`,`resolution_time`,`service_level`],tables:[ns,{title:`table.traffic`,columns:[`started`,`customer_messages`,`agent_messages`,`service_level`,`first_response_time`,`response_time`,`resolution_time`]},W],breakdowns:[]},satisfaction:{filters:[...H,`agent`,`tag`],groups:[`queue`,`agent`,`channel`,`service`],activity:[`closed`],tiles:[`csat`,`mean_score`,`survey_answers`,`survey_satisfied`,`survey_response_rate`,`closed`],trends:[`csat`,`mean_score`,`survey_response_rate`],tables:[{title:`table.satisfaction`,columns:[`csat`,`mean_score`,`survey_answers`,`survey_response_rate`],bars:!0}],breakdowns:[`survey_scores`,`dispositions`]},tags:{filters:[...H,`tag`,`missed_deadline`],groups:[`tag`,`missed_deadline`],activity:[`started`,`closed`],tiles:[`received`,`closed`,`response_time`,`aht`,`resolution_time`,`csat`],trends:[],tables:[{title:`table.tags`,columns:[`received`,`closed`,`first_reply_time`,`average_wait`,`first_response_time`,`response_time`,`aht`,`resolution_time`,`csat`,`survey_answers`],bars:!0}],breakdowns:[`dispositions`]}}
,G=rs
,is=e=>e?Object.keys(rs):[`agents`,`satisfaction`]
,as=[`5`,`10`,`15`,`20`,`30`,`45`,`60`,`90`,`120`,`180`,`300`,`600`]
,K=(e,t)=>e.find(e=>e===t)??e[0]
,os=e=>G[e].tiles.includes(`service_level`)
;function ss({from:e,to:t}){return!di(e)||!di(t)?`dates`:t<e?`reversed`:R(e,t)>1100?`long`:null}
function cs(e,t){let n=K(is(t.isSupervisor),e.tab)
,r=e.zone??t.zone
,i=oa(t.now,ia(r)?r:`UTC`).date
,{from:a=e.to,to:o=i}=e
,s=a?`custom`:K([`7d`,...ua],e.range)
,c={from:a??i,to:o,back:{days:1}}
,l=a?ss(c):null
,u=s===`custom`?l?c:eo(c.from,o):da(s,i)
,d=G[n].filters.filter(n=>e[n]&&(t.isSupervisor||n!==`agent`))
;return{tab:n,preset:s,range:u,zone:r,step:K([oo(u),...ao(u)],e.step),group:K(t.isSupervisor?G[n].groups:[`agent`,...G[n].groups],e.by),time:K([`clock`,`business`],e.time),threshold:os(n)?K([``,...as],e.service_level):``,filters:Object.fromEntries(d.map(t=>[t,e[t]])),error:ia(r)?l:`zone`}}
var q=({range:e,zone:t,time:n,threshold:r,filters:i})=>({from:e.from,to:e.to,zone:t,time:n,service_level:Number(r)||void 0,...i})
,J=e=>Object.entries(e).flatMap(([e,t])=>t?`${encodeURIComponent(e)}=${encodeURIComponent(t)}`:[]).join(`&`)
,ls=`name`
;function us(e,t,n){let r=n.startsWith(`-`)?-1:1
,i=n.replace(/^-/,``)
,a=t.findIndex(e=>e.key===i)
;return i===`name`?[...e].sort((e,t)=>r*e.name.localeCompare(t.name,void 0,{numeric:!0})):[...e].sort((e,t)=>{let[n,i]=[e.cells[a]?.value??null,t.cells[a]?.value??null]
;return n===null||i===null?Number(n===null)-Number(i===null):r*(n-i)})}
var ds=e=>e.filter(e=>e!==`none`).join()===`other`
;function Y(e){let t=`name.${e}`
;return un(t)?O(t):D(e)}
var ec=[`none`,`other`,`no_answer`,`external_work`]
,tc=e=>ec.includes(e)?Y(e):D(e)
,nc=e=>un(`name.result.${e}`)?Y(`result.${e}`):tc(e)
,rc=e=>Y(`lookup.${e}`)
,ic=e=>Y(`action.${e}`)
,ac={unit:e=>D(e,_.value?.units.find(({unit:t})=>t===e)?.title),service:c,queue:nn,channel:e=>e===`web`&&!nt(e)?Y(e):g(e),agent:v,bot:e=>D(e,v(e)),tag:s,missed_deadline:Y}
,oc=(e,t)=>ac[e](t)
;function sc(e,t){let{units:n=[],services:r=[],queues:i=[],channels:a=[],agents:o=[],tags:s=[]}=_.value??{}
,c=e=>!t||(`unit`in e?e.unit===t:e.units.includes(t))
;return{unit:()=>n.map(e=>e.unit),service:()=>r.filter(c).map(e=>e.service),queue:()=>i.filter(c).map(e=>e.queue),channel:()=>[`web`,...a.map(e=>e.channel)],agent:()=>o.filter(c).map(e=>e.agent),bot:()=>[],tag:()=>s.filter(c).map(e=>e.tag),missed_deadline:()=>[]}[e]()}
function cc({definition:e,onClick:t,children:n}){let r=oe()
,[i,o]=st(!1)
,s=()=>o(!0)
,c=()=>o(!1)
,l=m({isOpen:i,side:`above`,gap:0})
;return tt(()=>{if(!i)return;let e=new AbortController
;return addEventListener(`keydown`,({key:e})=>e===`Escape`&&c(),{signal:e.signal}),addEventListener(`scroll`,l.place,{signal:e.signal,capture:!0}),()=>e.abort()},[i]),!e&&!t?a(w,{children:n}):a(`span`,{onPointerEnter:s,onPointerLeave:c,children:[a(`button`,{ref:l.anchor,type:`button`,class:`term ${t?`sorts`:``}`,"aria-describedby":e&&r,onFocus:s,onBlur:c,onClick:t??s,children:n}),e&&a(`span`,{ref:l.box,id:r,role:`tooltip`,popover:`manual`,children:e})]})}
function lc({title:e,definition:t,note:n,controls:r,half:i,children:o}){let s=oe()
;return a(`section`,{class:`report-card ${i?`half`:``}`,"aria-labelledby":s,children:[a(`header`,{children:[a(`h2`,{id:s,children:a(cc,{definition:t,children:e})}),a(`p`,{class:`grow soft small-text`,children:n}),r]}),o]})}
function X({label:e,value:t,options:n,onChange:r,isActive:i}){return a(`select`,{class:`field ${i?`active`:``}`,"aria-label":e,title:e,value:t,onChange:({currentTarget:e})=>r(e.value),children:n.map(([e,t])=>a(`option`,{value:e,children:t},e))})}
function uc({label:e,value:t,options:n,onChange:r}){let i=oe()
;return a(`fieldset`,{class:`switch`,"aria-label":e,children:n.map(([e,n])=>a(`label`,{children:[a(`input`,{type:`radio`,name:i,checked:e===t,onChange:()=>r(e)}),n]},e))})}
var Z=t([])
;function dc(e){let t=ut(e)
;return t.current=e,en(()=>(Z.value=[...Z.value,t],()=>{Z.value=Z.value.filter(e=>e!==t)
}),[e.title,e.file]),null}
var el=100
;function tl({cell:{text:e,href:t,heat:n},children:i=e}){return a(t?`a`:`span`,{class:`value ${n??``}`,href:t,children:[n&&a(r,{size:`small`}),i,n&&a(`span`,{class:`unseen`,children:[`, `,O(`target.missed`)]})]})}
function nl({label:e,name:t,columns:n,rows:r,total:i,sort:o,download:s}){let c=(e,t)=>[e,...t.map(({text:e})=>e)]
,l=()=>[[t,...n.map(({title:e})=>e)],...(o?us(r,n,o.order):r).map(e=>c(e.name,e.cells)),...i?[c(O(`table.total`),i)]:[]]
;return a(dc,{title:e,file:e.toLowerCase().replaceAll(` `,`-`),...s,texts:l})}
function rl(e){let{label:t,name:n,columns:r,rows:i,total:o,sort:s,bars:c}=e
,[l,d]=st(el)
,f=s?us(i,r,s.order):i
,p=i.reduce((e,{cells:t})=>Math.max(e,t[0]?.value??0),1)
,m=e=>e.map((e,t)=>a(`td`,{"data-metric":r[t]?.key,children:a(tl,{cell:e})},t))
,h=({key:e,title:t,definition:n})=>{let r=s?.order===e?`ascending`:s?.order===`-${e}`?`descending`:void 0
;return a(`th`,{scope:`col`,"aria-sort":r,children:a(cc,{definition:n,onClick:s&&(()=>s.onOrder(function(e,t){let[n,r]=t===`name`?[t,`-${t}`]:[`-${t}`,t]
;return e===n?r:n}(s.order,e))),children:[t,r&&a(u,{size:`small`})]})},e)}
;return a(`div`,{class:`scroller`,role:`group`,"aria-label":t,tabIndex:0,children:[a(nl,{...e}),a(`table`,{class:c?`with-bars`:``,children:[a(`thead`,{children:a(`tr`,{children:[h({key:ls,title:n}),c&&a(`td`,{}),r.map(h)]})}),a(`tbody`,{children:f.slice(0,l).map(e=>a(`tr`,{"data-id":e.key,children:[a(`th`,{scope:`row`,children:a(`bdi`,{children:e.href?a(`a`,{href:e.href,children:e.name}):e.name})}),c&&a(`td`,{class:`bar`,children:a(`span`,{style:{width:`${(e.cells[0]?.value??0)/p*100}%`}})}),m(e.cells)]},e.key))}),o&&a(`tfoot`,{children:a(`tr`,{children:[a(`th`,{scope:`row`,children:O(`table.total`)}),c&&a(`td`,{}),m(o)]})})]}),i.length>l&&a(x,{small:!0,class:`more`,onClick:()=>d(l+el),children:O(`table.more`,{count:i.length-l})})]})}
var Q=`target`
,il={value:null,text:``}
;function al({view:e,layout:t,half:r}){let{selection:i,table:o}=e.data
,{group:s}=i
,{groups:c,filters:l}=e.tab
,u=O(s===`tag`?`table.tagged`:t.title)
,d=t.columns.filter(e=>e!==`turned_away`||s!==`queue`)
,f=o.rows.some(t=>e.targetOf(t)!==null)
,p=d.flatMap(e=>e===`service_level`&&f?[e,Q]:[e])
,m=o.rows.filter(e=>d.some(t=>e.metrics[t])).map(t=>{let{id:r=``}=t
,i=l.includes(s)&&o.rows.length>1
;return{key:r,name:t.name?D(r,t.name):oc(s,r),href:i?`?${J({...n.value,[s]:r})}`:void 0,cells:p.map(n=>n===Q?cl(e,t):e.cell(n,t,ol(e,r),e.targetOf(t)))}})
;if(N(s)){let t=p.map(t=>t===Q?il:sl(e,t))
;t.some(({value:e})=>e)&&m.push({key:``,name:O(`table.remainder.${s}`),cells:t})
}let h=t=>N(s)?e.cell(t,e.data.total,{}):e.cell(t,o.total,{of:s})
,g=p.map(e=>e===Q?il:h(e))
,_=[...p,ls].flatMap(e=>[`-${e}`,e])
,v=t===e.tab.tables[0]?`sort`:`sort${e.tab.tables.indexOf(t)+1}`
,y=t.title===`table.time`&&[`service`,`queue`,`channel`].some(e=>e in i.filters)
,ee=[(s===`tag`||s===`missed_deadline`)&&O(`table.overlap`),s===`tag`&&!i.filters.tag&&O(`table.without.tag`)]
;return a(lc,{title:u,half:r,note:ee.filter(Boolean).join(` `),controls:c.length>1&&a(uc,{label:O(`by`),value:K([s,...c],n.value.by),options:c.map(e=>[e,O(`one.${e}`)]),onChange:e=>b({by:e})}),children:m.length?a(rl,{label:u,name:O(`one.${s}`),columns:p.map(t=>t===Q?{key:t,title:O(Q)}:e.column(t)),rows:m,total:m.length>1?g:void 0,sort:{order:K(_,n.value[v]),onOrder:e=>b({[v]:e})},bars:t.bars,download:t===e.tab.tables[0]?{title:O(`download.table`,{dimension:O(`one.${s}`)}),file:`report-by-${s}`}:void 0}):a(`p`,{children:O(y?`table.noTime`:`table.empty`)})})}
function ol({data:{selection:e}},t){let n=e.group===`tag`?e.filters.tag?.split(`,`)??[]:[]
;return{[e.group]:[...new Set([...n,t])].join()}}
function sl(e,t){if(e.kind(t)!==`count`||e.data.total.metrics[t]==null)return il;let n=ci(t,e.data.total,e.data.table)
;return{value:n,text:A(n,`count`)}}
function cl(e,t){let n=e.targetOf(t)
;if(n===null)return{value:n,text:``};let r=A(t.service_level_ms??null,`duration`)
;return{value:n,text:O(`target.within`,{target:ar(n,`ratio`),time:r})}}
var ll={up:[`replies_in_time`,`service_level`,`csat`,`mean_score`,`survey_response_rate`,`acceptance_rate`,`bot_containment`],down:[`first_reply_time`,`asa`,`average_wait`,`longest_wait`,`abandon_rate`,`aht`,`first_response_time`,`response_time`,`resolution_time`]}
;function ul({view:e}){return a(`dl`,{class:`report-tiles`,children:e.tab.tiles.map(t=>a(eu,{view:e,metric:t},t))})}
var dl=e=>e.split(/( \D+)/).map((e,t)=>t%2?a(`small`,{children:e},t):e)
;function eu({view:e,metric:t}){let{title:n,definition:r}=e.column(t)
,i=e.cell(t,e.data.total,e.totalScope)
,o=e.kind(t)
,s=t===`service_level`&&e.target!==null&&ar(e.target,o)
;return a(`div`,{class:i.heat,"data-metric":t,children:[a(`dt`,{children:a(cc,{definition:r,children:n})}),a(`dd`,{class:`big`,children:a(tl,{cell:i,children:o===`duration`?a(`span`,{children:dl(i.text)}):i.text})}),a(`dd`,{children:t===`backlog`?O(`backlog.oldest`,{time:e.cell(`oldest_wait`,e.data.total,{}).text}):a(tu,{metric:t,current:i.value,previous:e.data.previousTotal?.metrics[t]??null,kind:o})}),s&&a(`dd`,{children:O(i.heat?`target.below`:`target.is`,{target:s})})]})}
function tu({metric:e,current:t,previous:n,kind:r}){if(n===null||n===0&&r===`count`&&t!==0)return a(w,{children:O(`change.none`)});let{direction:i,amount:o=``,isPoints:s}=or(t,n,r)??{}
;if(i===`same`)return a(w,{children:O(`change.same`)});let c=i&&function(e,t){return ll[t].includes(e)?`better`:ll[t===`up`?`down`:`up`].includes(e)?`worse`:void 0}(e,i)
;return a(w,{children:[i&&a(`b`,{class:c,title:c&&O(`change.${c}`),children:[a(`span`,{"aria-hidden":`true`,children:i===`up`?`↑`:`↓`}),a(`span`,{class:`unseen`,children:O(`change.${i}`)}),` `,s?O(`change.points`,{amount:o}):o,c&&a(`span`,{class:`unseen`,children:[` (`,O(`change.${c}`),`)`]})]}),` `,O(`change.from`,{value:A(n,r)})]})}
var nu=T(async()=>(await S(async()=>{let{Unanswered:e}=await import(`./parts-Unanswered.js`)
;return{Unanswered:e}},__vite__mapDeps([8,1,2,9]),import.meta.url)).Unanswered)
,ru=T(async()=>(await S(async()=>{let{Comments:e}=await import(`./parts-Comments.js`)
;return{Comments:e}},__vite__mapDeps([10,1,2,11]),import.meta.url)).Comments)
,iu=9e5
,au=({total:e})=>W.columns.some(t=>e.metrics[t])
;function ou({view:e,isBusy:t}){let{data:n,tab:r}=e
,i=!r.activity.some(e=>n.total.metrics[e])
;return a(`div`,{class:`report-body`,"aria-busy":t,children:[a(cu,{data:n}),i?a(lu,{title:O(`empty.title`),text:O(n.selection.tab===`bots`?`empty.bots`:`empty.text`)}):a(su,{view:e},n.selection.tab)]})}
function su({view:e}){let{volume:t,trends:n,heatMap:r,tables:i,breakdowns:o}=e.tab
,{selection:s,total:c,backlog:l}=e.data
,u=Object.keys(c.breakdowns.action_outcomes??{}).length>0
,d=n.length&&!t?1:0
,f=o.slice(d).filter(e=>!e.startsWith(`bot_`)&&(e!==`action_outcomes`||u))
,p=s.tab===`satisfaction`
;return a(w,{children:[s.tab===`bots`&&a(w,{children:[a(an,{view:e,metric:`bot_results`,half:!1}),a(`p`,{class:`report-notice`,children:O(`bots.closed`,{closed:e.cell(`bot_conversations`,c,e.totalScope).text})})]}),a(ul,{view:e}),t&&a(cn,{view:e,volume:t}),n.length>0&&a(sn,{view:e}),o.slice(0,d).map(t=>a(an,{view:e,metric:t,half:!0},t)),s.tab===`overview`&&!!l?.total.waiting&&a(rn,{view:e,backlog:l}),i.filter(t=>t!==W||au(e.data)).map(t=>a(al,{view:e,layout:t,half:p},t.title)),r&&a(on,{view:e,metrics:r}),f.map(t=>a(an,{view:e,metric:t,half:p||f.length>1},t)),Object.keys(c.breakdowns.bot_lookups??{}).length>0&&a(w,{children:[a(an,{view:e,metric:`bot_lookups`,half:!1}),a(nu,{selection:s})]}),s.tab===`satisfaction`&&!!c.metrics.survey_answers&&a(ru,{selection:s},J(q(s)))]})}
function cu({data:{selection:e,previous:t,series:n,backlog:r,now:i}}){let{range:o,zone:s}=e
,c=sr(o,s)
,l=n.as_of?Date.parse(n.as_of):null
,u=l===null?``:cr(l,s)
,d=Date.parse(n.to)
,f=l!==null&&l<d&&i-l>iu
;return a(w,{children:[a(`p`,{class:`report-period soft small-text`,children:[a(`span`,{children:t?O(`period.compared`,{period:c,previous:sr(t,s)}):c}),a(`span`,{children:[u&&O(`period.asOf`,{time:u}),` `,co(Date.parse(n.from),d,i)&&O(`period.provisional`)]})]}),n.backfilling&&a(`p`,{class:`report-notice`,children:O(`backfilling`)}),oi(n.total)&&a(`p`,{class:`report-notice`,children:O(`uncounted`)}),r?.partial&&a(`p`,{class:`report-notice`,children:O(`backlog.partial`)}),f&&a(`p`,{class:`report-notice`,children:O(`delayed`,{time:u})})]})}
function lu({title:e,text:t,children:n}){return a(`div`,{class:`report-state`,role:`status`,children:[a(`h2`,{children:e}),a(`p`,{children:t}),n]})}
var uu=`average_wait`
,du=e=>e.includes(`longest_wait`)?[...e,uu]:e
;function ed(e){let{metrics:t}=e
;return t.longest_wait===0&&(t[uu]??null)===null?{...e,metrics:{...t,longest_wait:null}}:e}
var td=e=>({...e,total:ed(e.total),rows:e.rows.map(ed)})
,nd=6e4
;async function rd({filters:e,group:t}){let n=t=>p(`GET /v1/statistics/backlog`,{query:{...e,...t},timeoutMs:nd})
;try{let[e,r]=await Promise.all([n({of:t}),N(t)?n({}):null])
;return{...r??e,rows:e.rows}}catch(e){if(e instanceof E)return null;throw e}}
async function id(e,t){let{range:n,zone:r,step:i,group:a}=e
,{tiles:o,activity:s,volume:c,trends:l,tables:u,breakdowns:d,heatMap:f,tilesFromTable:m}=G[e.tab]
,h=no(n,t,r)
,g=async(t,n)=>{let r={...q(e),...n,metrics:[...new Set(ai(du(t)))].join()}
;return function(e,t){let n=n=>si(e.total)||(t?oi(n):si(n))?{...n,metrics:{...n.metrics,...Object.fromEntries(ni.map(e=>[e,null]))}}:n
;return{...e,total:n(e.total),rows:e.rows.map(n)}}(td(await p(`GET /v1/statistics`,{query:r,timeoutMs:nd})),`from`in n)}
,_=[...o,...s,...d]
,v=u.flatMap(e=>e.columns)
,y=[...l,...c?.bars??[],...c?.more??[],...c?.line?[c.line]:[]]
,[ee,b,te,x,ne,S]=await Promise.all([g([..._,...v],{of:a}),g([..._,...y,...N(a)?v:[]],{step:i}),h?g([...o,...l],{...h,step:i}):null,h&&m?g(o,{...h,of:a}):null,f?g(f,{step:`weekday_hour`}):null,o.includes(`backlog`)?rd(e):null])
,C=e=>S?li(e,S,t):e
,re=C(ee)
,[ie,ae]=m?[re.total,x?.total]:[C(b).total,te?.total]
;return{selection:e,now:t,previous:h,table:re,series:b,previousSeries:te,weekdays:ne,backlog:S,total:ie,previousTotal:ae}}
var ad=[`conversations`,`participants`,`intervals`,`chat_session_fact`]
,od={csv:`CSV`,parquet:`Parquet`}
;async function sd(e,t){let n=()=>Promise.reject(new E(0))
,r={Authorization:`Bearer ${le.peek()?.token}`}
,i=await fetch(new URL(e,et),{headers:r}).catch(n)
;if(!i.ok)throw new E(i.status,await i.json().catch(()=>null));let a=URL.createObjectURL(await i.blob().catch(n))
;Object.assign(document.createElement(`a`),{href:a,download:t}).click(),setTimeout(()=>URL.revokeObjectURL(a),6e4)
}
function cd({selection:t,run:n}){let{range:r,zone:i,group:s,step:c,filters:l}=t
,u=(e,t,i,o)=>a(`div`,{class:`row`,children:[a(`span`,{class:`grow`,children:e}),Object.entries(od).map(([s,c])=>{let l=`${i}?${J({...o,format:s,bom:s===`csv`?`true`:``})}`
,u=()=>sd(l,`${t}_${r.from}_${r.to}.${s}`)
;return a(x,{small:!0,"aria-label":`${e}: ${c}`,onClick:()=>n(u),children:c},s)})]},t)
,d=(e,n,r)=>u(e,`metrics-by-${n}`,`v1/statistics`,{...q(t),...r})
,f={from:r.from,to:r.to,zone:i,unit:l.unit}
;return a(o,{label:O(`download`),icon:ne,worded:!0,children:[a(`p`,{children:O(`download.report`)}),Z.value.map(e=>a(`div`,{class:`row`,children:[a(`span`,{class:`grow`,children:e.current.title}),a(x,{small:!0,"aria-label":`${e.current.title}: CSV`,onClick:()=>rt(`${e.current.file}_${r.from}_${r.to}.csv`,e.current.texts()),children:`CSV`})]},e.current.file)),a(`p`,{children:O(`download.metrics`)}),d(O(`download.by`,{dimension:O(`one.${s}`)}),s,{of:s}),d(O(`download.by`,{dimension:O(`step`)}),c,{step:c}),e.value&&a(`p`,{children:O(`download.datasets`)}),e.value&&ad.map(e=>u(O(`download.${e}`),e,`v1/statistics/export`,{...f,dataset:e}))]})}
var $=e=>b(e,{step:!0})
,ld=[Intl.DateTimeFormat().resolvedOptions().timeZone,`UTC`,...Intl.supportedValuesOf(`timeZone`)]
;function ud({selection:e,defaultZone:t}){let{tab:n,zone:r,time:i,threshold:o,filters:s}=e
,c=new Set([t,...ld,r])
;return a(`div`,{class:`report-filters`,role:`group`,"aria-label":O(`filters`),children:[a(dd,{selection:e}),G[n].filters.map(e=>a(ef,{dimension:e,filters:s},e)),Object.keys(s).length>0&&a(x,{small:!0,bare:!0,onClick:()=>$(Object.fromEntries(lo.map(e=>[e,``]))),children:O(`filters.clear`)}),a(`span`,{class:`grow`}),os(n)&&(n===`queues`||o)&&a(X,{label:O(`threshold`),value:o,isActive:o!==``,options:[[``,O(`threshold.configured`)],...as.map(e=>[e,O(`threshold.within`,{time:A(e*1e3,`duration`)})])],onChange:e=>$({service_level:e})}),a(X,{label:O(`zone`),value:r,options:[...c].map(e=>[e,e.replaceAll(`_`,` `)]),onChange:e=>$({zone:e})}),a(uc,{label:O(`time`),value:i,options:[[`clock`,O(`time.clock`)],[`business`,O(`time.business`)]],onChange:e=>$({time:e})})]})}
function dd({selection:{preset:e,range:t}}){let n={range:``,from:t.from,to:t.to}
,r=e=>a(`input`,{type:`date`,class:`field`,"aria-label":O(`range.${e}`),value:t[e],onChange:({currentTarget:{value:t}})=>di(t)&&b({...n,[e]:t})})
;return a(w,{children:[a(X,{label:O(`range`),value:e,options:[...ua,`custom`].map(e=>[e,O(`range.${e}`)]),onChange:e=>$(e===`custom`?n:{range:e,from:``,to:``,step:``})}),e===`custom`&&[r(`from`),r(`to`)]]})}
function ef({dimension:t,filters:n}){let r=n[t]??``
,i=t===`agent`&&!e.value?[]:sc(t,n.unit)
;if(t===`agent`&&e.value&&d.value){let e=i.map(e=>({value:e,label:oc(t,e),hint:e}))
;return a(de,{label:O(`one.agent`),choices:e,chosen:oc(t,r),unit:n.unit,onChange:e=>$({agent:e})})}if(!r&&i.length<(t===`tag`?1:2))return null;let o=[...new Set([...i,r])].flatMap(e=>e?[[e,oc(t,e)]]:[])
;return o.sort(([,e],[,t])=>e.localeCompare(t)),a(X,{label:O(`one.${t}`),value:r,isActive:r!==``,options:[[``,O(`all.${t}`)],...o],onChange:e=>$({[t]:e})})}
var tf={count:`count`,milliseconds:`duration`,ratio:`ratio`,number:`decimal`}
,nf={abandon_rate:`abandoned`,transfer_rate:`transfers`}
,rf=class{constructor(e,t){this.data=e,this.tab=G[e.selection.tab],this.metrics=new Map([...t.metrics,...t.breakdowns].map(e=>[e.name,e])),this.target=dt(e.table.rows.map(e=>this.targetOf(e))),this.totalScope=this.tab.tilesFromTable?{of:e.selection.group}:{}
}
targetOf({service_level_target:e}){return e===void 0||this.data.selection.threshold?null:e/100}
kind(e){return ii(e)?e===`backlog`?`count`:`duration`:tf[this.metrics.get(e)?.unit??`number`]}
column(e){let t=ii(e)?O(`defined.${e}`):er(e)||this.metrics.get(e)?.definition
;return{key:e,title:O(`metric.${e}`),definition:t}}
cell(e,t,n,r=this.target){let i=t?.metrics[e]??null
;return e===`oldest_wait`&&i!==null?{value:i,text:tn(i/1e3)}:{...this.linked(e,i,n),heat:e===`service_level`?se(i,r):``}}
linked(e,t,n){let r=this.kind(e)
,i=nf[e]
,a=t!==null&&(t>0||r!==`count`&&!i)
,o=O(`metric.${e}`)
,s={metric:i??e,label:o,...q(this.data.selection),...n}
,c=a&&this.metrics.get(e)?.drill_down
;return{value:t,text:A(t,r),href:c?`${ie({view:`all`})}&${J(s)}`:void 0}}
part(e,t,n){let r=`${O(`metric.${e}`)}: ${n}`
;return this.linked(e,this.data.total.breakdowns[e]?.[t]??0,{...this.totalScope,part:t,label:r})}
}
,af=6e4
,of=1e4
,sf=31
;function cf(){let e=le.value
;return e?a(lf,{who:e},e.agent):a(f,{})}
function lf({who:e}){let t=ce(()=>new ee(e,{store:new ae(`sessionStorage`,`holdfast.reports.`),onFrame:()=>{},onConnect:()=>void h()}),[])
;en(()=>(t.start(),()=>t.stop()),[]);
let n=lt(!1)
,r=ct(()=>df(n,p(`GET /v1/statistics/metrics`,{})),``)
;return a(re,{page:`reports`,socket:t,children:a(`main`,{class:`reports`,onClick:uf,children:r.data.value?a(tp,{catalog:r.data.value}):a(w,{children:[a(`h1`,{children:O(`title`)}),r.problem.value?a(ip,{problem:r.problem.value}):a(np,{isRetrying:n.value})]})})})}
function uf(e){let t=e.target.closest(`a`)?.getAttribute(`href`)
;if(!t?.startsWith(`?`)||e.ctrlKey||e.metaKey||e.shiftKey)return;e.preventDefault();
let r=Object.keys(n.value).map(e=>[e,``])
;b(Object.fromEntries([...r,...new URLSearchParams(t)]),{step:!0})
}
async function df(e,t){try{let n=await t
;return e.value=!1,n}catch(t){throw e.value=t instanceof E&&t.retryable,t}}
function ep(e){let t=lt(!1)
,[n,r]=st(0)
,{data:i,problem:a}=ct(async()=>e.error?null:df(t,id(e,it.now())),JSON.stringify(e),n)
,o=ut(null)
;return(i.value||a.value)&&(o.current=i.value),en(()=>{let{series:n,now:a=0}=i.value??{}
,o=n&&Date.parse(n.to)>a-864e5
,s=R(e.range.from,e.range.to)<=sf
;if(!n?.backfilling&&!(o&&s))return;let c=setInterval(()=>document.hidden||t.peek()||r(e=>e+1),n?.backfilling&&s?of:af)
;return()=>clearInterval(c)},[i.value]),{loaded:o.current,isBusy:!i.value,problem:a.value,isRetrying:t.value}}
function tp({catalog:t}){let r=cs(n.value,{zone:t.zone,now:it.now(),isSupervisor:e.value})
,{loaded:i,isBusy:o,problem:s,isRetrying:c}=ep(r)
,l=ue(rp)
,u=()=>r.error?a(lu,{title:O(`error.title`),text:O(`error.${r.error}`,{count:B})}):s?a(ip,{problem:s}):i?a(ou,{view:new rf(i,t),isBusy:o}):a(np,{isRetrying:c})
,d=[i&&c&&O(`retrying`),l.error.value&&O(`download.failed`,{reason:l.error.value})]
;return a(w,{children:[a(`header`,{children:[a(`h1`,{children:O(`title`)}),a(`nav`,{class:`report-tabs`,"aria-label":O(`title`),children:is(e.value).map(t=>a(`a`,{href:`?${J({...n.value,tab:t})}`,"aria-current":t===r.tab?`page`:void 0,children:O(t===`agents`&&!e.value?`tab.own`:`tab.${t}`)},t))}),a(`span`,{class:`soft`,role:`status`,children:l.busy.value&&O(`download.busy`)}),t.sample&&a(`span`,{class:`chip`,children:O(`sample`)}),!r.error&&a(cd,{selection:r,run:l.run})]}),a(ud,{selection:r,defaultZone:t.zone}),d.some(Boolean)&&a(`p`,{class:`report-notice`,role:`alert`,children:d.filter(Boolean).join(` `)}),u()]})}
function np({isRetrying:e}){return a(`p`,{class:`report-state`,role:`status`,children:O(e?`retrying`:`loading`)})}
function rp(e){return e.status===403?O(`error.forbidden`):e.code===`malformed_query`?O(`error.query`,{detail:te(e.detail??``)}):at(e)}
function ip({problem:e}){return a(lu,{title:O(`error.title`),text:rp(e.details),children:location.search&&a(`a`,{href:`?`,children:O(`error.reset`)})})}
export{dr as C,O as D,ti as E,ar as S,A as T,ao as _,lc as a,cr as b,ic as c,ds as d,q as f,co as g,as as h,X as i,tc as l,J as m,rl as n,cc as o,K as p,nl as r,rc as s,cf as t,nc as u,ca as v,ei as w,lr as x,ur as y};