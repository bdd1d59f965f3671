const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./charts-Backlog.js`,`./shared.js`,`./shared.css`,`./Chart.js`,`./scales.js`,`./charts-Breakdown.js`,`./charts-HeatMap.js`,`./charts-Trends.js`,`./parts-Unanswered.js`,`./Unanswered.css`,`./parts-Comments.js`,`./Comments.css`]))=>i.map(i=>d[i])
;import{Ar as e,C as t,Cn as n,Dn as r,Dr as i,En as a,Er as o,F as s,Ht as c,J as l,Kr as u,L as d,Mn as f,Nn as p,R as m,Rn as h,S as g,Tt as _,Ur as v,Ut as ee,Vn as y,Wn as b,Wr as x,X as te,Xn as ne,Yr as S,Z as re,ai as ie,br as C,ci as w,d as ae,ft as oe,g as se,gr as ce,jn as le,kr as ue,li as de,lt as T,mt as et,ni as tt,nr as nt,nt as rt,pt as it,qn as at,si as ot,st,tr as E,u as ct,ui as D,vr as lt,yr as ut,zn as dt}from"./shared.js";var en=T(async()=>(await v(async()=>{let{Backlog:e}=await import(`./charts-Backlog.js`)
;return{Backlog:e}},__vite__mapDeps([0,1,2,3,4]),import.meta.url)).Backlog)
,O=T(async()=>(await v(async()=>{let{Breakdown:e}=await import(`./charts-Breakdown.js`)
;return{Breakdown:e}},__vite__mapDeps([5,3,1,2,4]),import.meta.url)).Breakdown)
,tn=T(async()=>(await v(async()=>{let{HeatMap:e}=await import(`./charts-HeatMap.js`)
;return{HeatMap:e}},__vite__mapDeps([6,1,2,4]),import.meta.url)).HeatMap)
,nn=T(async()=>(await v(async()=>{let{Trend:e}=await import(`./charts-Trends.js`)
;return{Trend:e}},__vite__mapDeps([7,1,2,3,4]),import.meta.url)).Trend)
,rn=T(async()=>(await v(async()=>{let{Volume:e}=await import(`./charts-Trends.js`)
;return{Volume:e}},__vite__mapDeps([7,1,2,3,4]),import.meta.url)).Volume)
,an={title:`Reports`,sample:`Sample data`,"tab.overview":`Overview`,"tab.queues":`Queues`,"tab.agents":`Agents`,"tab.own":`My figures`,"tab.bots":`Bots`,"tab.channels":`Channels`,"tab.satisfaction":`Satisfaction`,"tab.tags":`Tags`,filters:`Filters`,"filters.clear":`Clear filters`,range:`Period`,"range.today":`Today`,"range.yesterday":`Yesterday`,"range.7d":`Last 7 days`,"range.30d":`Last 30 days`,"range.90d":`Last 90 days`,"range.week":`This week`,"range.last_week":`Last week`,"range.month":`This month`,"range.last_month":`Last month`,"range.year":`This year`,"range.custom":`Custom period`,"range.from":`First day`,"range.to":`Last day`,zone:`Time zone`,time:`Time basis`,"time.clock":`Clock time`,"time.business":`Business hours`,step:`Interval`,"step.15m":`By 15 minutes`,"step.hour":`By hour`,"step.day":`By day`,"step.week":`By week`,"step.month":`By month`,threshold:`Service level threshold`,"threshold.configured":`Configured threshold`,"threshold.within":`Answered within {time}`,by:`Group by`,"one.unit":`Unit`,"one.service":`Service`,"one.queue":`Queue`,"one.channel":`Channel`,"one.agent":`Agent`,"one.bot":`Bot`,"one.tag":`Tag`,"one.missed_deadline":`Missed deadline`,"all.unit":`All units`,"all.service":`All services`,"all.queue":`All queues`,"all.channel":`All channels`,"all.agent":`All agents`,"all.bot":`All bots`,"all.tag":`All tags`,"all.missed_deadline":`All deadlines`,"name.web":`Web chat`,"name.none":`None`,"name.other":`Other`,"name.first":`First reply`,"name.next":`Next reply`,"name.idle":`Inactivity`,"name.no_answer":`Missed offers`,"name.external_work":`Work in another system`,"period.compared":`{period}, compared with {previous}.`,"period.asOf":`Data as of {time}.`,"period.provisional":`The last 15 minutes are provisional.`,"change.up":`up`,"change.down":`down`,"change.better":`better`,"change.worse":`worse`,"change.same":`No change`,"change.points":`{amount} pts`,"change.from":`from {value}`,"change.none":`No earlier figure`,target:`Target`,"target.is":`Target {target}`,"target.within":`{target} in {time}`,"target.below":`Below the {target} target`,"target.missed":`below target`,"chart.table":`Table`,"chart.image":`Chart: {title}. The Table button shows its figures.`,"chart.provisional":`provisional`,"chart.metric":`Metric of the trend`,"chart.trend":`Trend`,"chart.previous":`Previous period`,"chart.volume":`Queue volume`,"chart.bots":`Bot outcomes`,"chart.time":`Agent time`,"chart.cumulative":`Cumulative share`,"comments.title":`Survey comments`,"comments.score":`Score {score}`,"comments.loading":`Loading comments…`,"comments.none":`No comments in these ratings.`,"comments.read":{one:`From the newest rating`,other:`From the newest {count} ratings`},"comments.more":`Read older ratings`,"heat.title":`By weekday and hour`,"heat.metric":`Metric of the heat map`,"heat.day":`Day`,"heat.peak":`Highest: {value}, {day} {hour}`,"heat.low":`Lowest: {value}, {day} {hour}`,"part.wait_histogram":`Wait`,"part.dispositions":`Outcome`,"part.survey_scores":`Score`,"part.bot_lookups":`Outcome`,"name.lookup.offered":`Articles offered`,"name.lookup.answered":`Answer generated`,"name.lookup.fallback":`Model failed, articles offered`,"name.lookup.helpful":`Helped`,"name.lookup.not_found":`Nothing found`,"name.lookup.declined":`Model declined`,"name.lookup.rejected":`Did not help`,"unanswered.title":`Unanswered questions`,"unanswered.note":`The latest 200, filtered only by unit, service and channel`,"unanswered.none":`There are none in this period.`,"unanswered.near":`Nearest article: {title}`,"unanswered.far":`No similar article`,"unanswered.open":`Open the conversation`,"unanswered.improve":`Add to this article`,"unanswered.write":`Write an article`,"unanswered.download":`Download questions`,"bots.all":`Includes conversations that are still open.`,"bots.closed":`Containment and handovers below cover closed conversations only ({closed}). Handovers that are still open are missing, so containment is too high until they close.`,"name.result.solved":`Solved`,"name.result.agent":`Handed over by the bot`,"name.result.handed_over":`Handed over after silence`,"part.bot_results":`Result`,"part.not_ready_reasons":`Reason`,"table.total":`Total`,"table.more":`Show more ({count} remaining)`,"table.count":`Count`,"table.duration":`Time`,"table.share":`Share`,"table.noDispositions":`An outcome counts as Other unless its service lists it. An admin can add the codes in the console, in the service’s Outcomes setting.`,"table.empty":`Nothing was recorded in this period.`,"table.queues":`Queue performance`,"table.agents":`Agent performance`,"table.time":`Time by state`,"table.bots":`Bot performance`,"table.channels":`Channel performance`,"table.satisfaction":`Satisfaction in detail`,"table.tags":`Closed conversations`,"table.overlap":`A conversation counts in every row that applies, so rows can add up to more than the total.`,"table.remainder.queue":`No queue`,"table.remainder.agent":`Unassigned or bot`,"table.without.tag":`Conversations without a tag count in the tiles, but not in this table.`,"table.tagged":`Tagged conversations`,"table.noTime":`Agent time belongs to no service, queue or channel. Clear those filters to see it.`,download:`Download`,"download.report":`This report`,"download.table":`{dimension} table`,"download.series":`Over time`,"download.datasets":`Raw data for this period and unit`,"download.conversations":`Conversations`,"download.participants":`Participants`,"download.intervals":`Quarter-hour intervals`,"download.chat_session_fact":`Info Mart chat sessions`,"download.busy":`Preparing the file…`,"download.failed":`The download failed. {reason}`,loading:`Loading the report…`,retrying:`The server cannot provide the report right now. This page keeps trying.`,backfilling:`Earlier conversations are still being added, newest first, so figures may be too low. This page refreshes automatically.`,delayed:`Figures are delayed: nothing after {time} is included. If this continues, tell your administrator.`,"empty.title":`No activity in this period`,"empty.text":`Choose a longer period or fewer filters. New conversations appear within a few minutes.`,"empty.bots":`No customer wrote to a bot. Choose a longer period or fewer filters.`,"level.title":`Reports are not enabled yet`,"level.text":`Ask an administrator to add a [reports] section to the configuration once all nodes are upgraded. Earlier conversations are then included automatically.`,"error.title":`This report cannot be shown`,"error.reset":`Open the default report`,"error.dates":`The link has an invalid date. Choose a period above.`,"error.reversed":`The last day is before the first day. Change one of the dates.`,"error.long":`A report covers at most {count} days. Choose a shorter period.`,"error.zone":`The link has an unknown time zone. Choose a time zone above.`,"error.forbidden":`You do not have access to these figures. Supervisors see their units, and agents see their own work.`,"error.query":`Choose a shorter period or fewer filters. The server reported: {detail}`,uncounted:`Received, Resolved and First reply omit conversations from before storage level 6. To add those that were not erased, an administrator raises the level and runs “holdfast statistics rebuild”.`,"chart.received":`Received and resolved`,"table.chats":`Live chats`,"table.traffic":`Messages and queues`,"backlog.ages":`Backlog by age`,"backlog.places":`Where customers wait`,"backlog.now":`Now, whatever the period`,"backlog.place":`List`,"backlog.queued":`In a queue`,"backlog.inbox":`In the inbox`,"backlog.snoozed":`Snoozed`,"backlog.follow_up":`Follow-up`,"backlog.oldest":`Oldest wait: {time}`,"backlog.partial":`The backlog is incomplete, because a list is too long to count or a node does not respond.`,"defined.backlog":`Customers who wait for an answer now: in a queue, in the inbox, snoozed or as a follow-up.`,"defined.oldest_wait":`The longest wait in the backlog, in clock time.`,"metric.received":`Received`,"metric.resolved":`Resolved`,"metric.first_reply_time":`First reply`,"metric.backlog":`Backlog now`,"metric.oldest_wait":`Oldest wait`,"table.inbox":`Inbox`,"metric.inbox_replies":`Replies`,"metric.replies_in_time":`Replies in time`,"metric.inbox_late":`Missed targets`,"metric.inbox_reply_time":`Reply time`,"metric.started":`Conversations`,"metric.closed":`Closed`,"metric.follow_ups":`Needed follow-up`,"metric.turned_away":`Turned away`,"metric.offered":`Offered`,"metric.answered":`Answered`,"metric.abandoned":`Abandoned`,"metric.timed_out":`Timed out`,"metric.flow_out":`Flow-out`,"metric.service_level":`Service level`,"metric.abandon_rate":`Abandon rate`,"metric.asa":`Speed of answer`,"metric.average_wait":`Average wait`,"metric.longest_wait":`Longest wait`,"metric.time_to_abandon":`Time to abandon`,"metric.first_response_time":`First response`,"metric.agent_first_response_time":`Response after accepting`,"metric.response_time":`Response time`,"metric.resolution_time":`Resolution time`,"metric.missed_deadlines":`Missed deadlines`,"metric.handled":`Handled`,"metric.aht":`Handle time`,"metric.wrap_up_time":`Wrap-up`,"metric.offers_missed":`Offers missed`,"metric.acceptance_rate":`Acceptance rate`,"metric.transfer_rate":`Transfer rate`,"metric.signed_in_time":`Signed in`,"metric.busy_time":`Busy`,"metric.available_time":`Available`,"metric.not_ready_time":`Unavailable`,"metric.occupancy":`Occupancy`,"metric.concurrency":`Concurrency`,"metric.capacity_utilization":`Capacity used`,"metric.bot_conversations":`Bot conversations`,"metric.bot_contained":`Contained`,"metric.bot_handovers":`Handed over`,"metric.bot_containment":`Containment`,"metric.bot_messages":`Bot messages`,"metric.customer_messages":`Customer messages`,"metric.agent_messages":`Agent messages`,"metric.csat":`Satisfaction`,"metric.mean_score":`Mean score`,"metric.survey_answers":`Ratings`,"metric.survey_satisfied":`Satisfied`,"metric.survey_response_rate":`Response rate`,"metric.wait_histogram":`Wait before answer`,"metric.dispositions":`Outcomes`,"metric.survey_scores":`Scores`,"metric.bot_lookups":`Article lookups`,"metric.bot_results":`Bot results`,"metric.not_ready_reasons":`Unavailable by reason`}
,k=x(an,{de:()=>v(()=>import(`./reports-de.js`),[],import.meta.url)})
,on=e=>e in an
,sn=Object.keys(an).flatMap(e=>e.match(/^metric\.(.*)/)?.[1]??[])
,cn=x(Object.fromEntries(sn.map(e=>[e,``])),{de:()=>v(()=>import(`./reports-definitions-de.js`),[],import.meta.url)})
,ln=6e4
,un=36e5
,dn=new Map
;function er(e,t){let n=`${u.value} ${JSON.stringify(t)}`
;return dn.has(n)||dn.set(n,new e(u.value,t)),dn.get(n)}
var A=(e,t,n={})=>er(Intl.NumberFormat,{minimumFractionDigits:t,maximumFractionDigits:t,...n}).format(e)
;function j(e,t){return e===null?`–`:t===`duration`?rt(e/1e3):t===`ratio`?A(e,1,{style:`percent`}):A(e,t===`count`?0:2)}
function tr(e,t){if(t===`ratio`)return A(e,0,{style:`percent`});if(t===`duration`&&e>=ln){let[t,n]=e>=un?[`hours`,un]:[`minutes`,ln]
;return ue(`wait.${t}`,{count:A(e/n,0,{maximumFractionDigits:+(e<10*n)})})}return t===`duration`?j(e,t):A(e,0,e<1e4?{}:{notation:`compact`})}
function nr(e,t,n){if(e===null||t===null)return null;let r=n===`count`||n===`duration`
,i=e-t
;if(r&&t===0&&i!==0)return null;let a=e=>r?j(e&&e/t,`ratio`):n===`ratio`?A(e*100,1):A(e,2)
,o=a(Math.abs(i))
;return{direction:o===a(0)||j(e,n)===j(t,n)?`same`:i>0?`up`:`down`,amount:o,isPoints:n===`ratio`}}
var M=(e,t)=>er(Intl.DateTimeFormat,{timeZone:e,...t})
,N={day:`numeric`,month:`short`}
;function rr({from:t,to:n},r){return(t.includes(`T`)?M(r,{...N,...e}):M(`UTC`,{...N,year:`numeric`})).formatRange(new Date(t),new Date(n))}
var ir=(t,n)=>M(n,{...N,...e}).format(t)
;function ar(t,n,r,i){if(r===`month`)return M(i,{month:`long`,year:`numeric`}).format(t);if(r===`week`)return M(i,N).formatRange(t,n-1);let a=r===`day`?{}:{...e,timeZoneName:`shortOffset`}
;return M(i,{weekday:`short`,...N,...a}).format(t)}
var or=t=>M(`UTC`,e).format(t*un)
;function sr(e){let t=M(`UTC`,{hour:`numeric`})
;return t.resolvedOptions().hour12?t.format(e*un):String(e).padStart(2,`0`)}
function cr(t,n,r,i){if(n===`month`)return M(r,{month:`short`,year:`numeric`}).format(t);let a=n===`hour`||n===`15m`?M(r,e).format(t):``
;return a&&(i||a!==or(0))?a:M(r,N).format(t)}
var lr=e=>M(`UTC`,{weekday:`short`}).format(Date.UTC(2024,0,e))
,ur=[`received`,`resolved`,`first_reply_time`]
,dr=[`started`,`closed`,`classified`]
,ei=e=>e===`backlog`||e===`oldest_wait`
,ti=e=>[...e,...e.some(e=>ur.includes(e))?dr:[]].filter(e=>!ei(e))
;function ni({metrics:e}){let t=e.classified
;return t!=null&&t<(e.started??0)+(e.closed??0)}
var ri=e=>ni(e)&&!e.metrics.classified
,P=e=>e===`agent`||e===`queue`
,ii=(e,t,{rows:n})=>Math.max(0,(t.metrics[e]??0)-n.reduce((t,n)=>t+(n.metrics[e]??0),0))
;function ai(e,t,n){let r=(e,t)=>{let r=t?.oldest_since?Math.max(0,n-Date.parse(t.oldest_since)):null
;return{...e,metrics:{...e.metrics,backlog:t?.waiting??0,oldest_wait:r}}}
,[i,a]=[new Map(Object.entries(t.rows)),new Set(e.rows.map(({id:e})=>e))]
,o=[...i.keys()].filter(e=>!a.has(e)).map(e=>({id:e,metrics:{},breakdowns:{}}))
,s=[...e.rows,...o].map(e=>r(e,i.get(e.id??``)))
;return{...e,total:r(e.total,t.total),rows:s}}
var oi=6e4
,F=864e5
,I=e=>new Date(`${e}T00:00:00Z`)
,L=e=>new Date(e).toISOString().slice(0,10)
,si=e=>/^[12]\d{3}-\d\d-\d\d$/.test(e)&&!Number.isNaN(+I(e))&&L(+I(e))===e
,R=(e,t)=>L(+I(e)+t*F)
,z=(e,t)=>(+I(t)-I(e))/F+1
,ci=e=>R(e,-((I(e).getUTCDay()+6)%7))
;function B(e,t=0){let n=I(e)
;return L(Date.UTC(n.getUTCFullYear(),n.getUTCMonth()+t,1))}
var li=e=>R(B(e,1),-1)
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
;return{date:L(n),minutes:n%F/oi}}
function ra(e,t,n){let r=+I(e)+t*oi
,i=e=>r-(ta(e,n)-e)
,a=i(r-F)
;return[a,i(r+F)].find(e=>ta(e,n)===r)??a}
var ia=e=>`${new Date(e).toISOString().slice(0,19)}Z`
,V=1100
,H=e=>t=>({from:R(t,1-e),to:t,back:{days:e}})
,aa={today:H(1),yesterday:e=>H(1)(R(e,-1)),"7d":H(7),"30d":H(30),"90d":H(90),week:e=>({from:ci(e),to:e,back:{days:7}}),last_week:e=>H(7)(R(ci(e),-1)),month:e=>({from:B(e),to:e,back:{months:1}}),last_month:e=>ca(B(e,-1),R(B(e),-1)),year:e=>({from:`${e.slice(0,4)}-01-01`,to:e,back:{months:12}})}
,oa=Object.keys(aa)
,sa=(e,t)=>aa[e](t)
;function ca(e,t){let n=z(e,t)
;return{from:e,to:t,back:e===B(e)&&t===li(t)?{months:Math.round(n/30.44)}:{days:n}}}
function la(e,t){return`days`in t?R(e,-t.days):R(B(e,-t.months),Number(e.slice(8))-1)}
function ua({from:e,to:t,back:n},r,i){let{date:a,minutes:o}=na(r,i)
;if(a<e)return null;let s={from:la(e,n),to:R(e,-1)}
,c=la(a,n)
;if(a>t||c>s.to)return s;let l=ra(c,Math.max(15,Math.round(o/15)*15),i)
;return{from:ia(ra(s.from,0,i)),to:ia(l)}}
var da=[`15m`,`hour`,`day`,`week`,`month`]
,eo={"15m":[1,0,2],hour:[1,2,14],day:[2,92,366],week:[8,366,V],month:[32,V,V]}
;function to({from:e,to:t}){let n=z(e,t)
;return da.filter(e=>n>=eo[e][0]&&n<=eo[e][2])}
var no=({from:e,to:t})=>da.find(n=>z(e,t)<=eo[n][1])??`month`
,ro=9e5
,io=(e,t,n)=>e<=n&&t>n-ro
,ao=[`unit`,`service`,`queue`,`channel`,`agent`,`bot`,`tag`,`missed_deadline`]
,U=[`unit`,`service`,`queue`,`channel`]
,oo=[`received`,`resolved`,`first_reply_time`,`replies_in_time`,`backlog`,`csat`]
,so=[`received`,`resolved`,`first_reply_time`,`replies_in_time`,`backlog`,`oldest_wait`,`csat`]
,co=[`first_reply_time`,`replies_in_time`,`csat`,`received`,`resolved`]
,lo={title:`chart.received`,bars:[`received`],line:`resolved`}
,uo={title:`table.channels`,columns:so,bars:!0}
,W={title:`table.inbox`,columns:[`inbox_replies`,`replies_in_time`,`inbox_late`,`inbox_reply_time`]}
,es={overview:{filters:U,groups:[`channel`],activity:[`started`,`closed`,`received`,`offered`,`inbox_replies`,`inbox_late`,`backlog`],tiles:oo,volume:lo,trends:co,heatMap:[`received`,`first_reply_time`],tables:[uo],breakdowns:[]},queues:{filters:U,groups:[`queue`,`service`],activity:[`offered`,`answered`,`abandoned`,`turned_away`,`handled`,`inbox_replies`,`inbox_late`],tiles:[`offered`,`answered`,`service_level`,`asa`,`longest_wait`,`abandon_rate`],volume:{title:`chart.volume`,bars:[`answered`,`timed_out`,`abandoned`],more:[`offered`]},trends:[`service_level`,`offered`,`asa`,`longest_wait`,`abandon_rate`,`time_to_abandon`,`first_response_time`],heatMap:[`offered`,`service_level`,`asa`,`abandoned`],tables:[{title:`table.queues`,columns:[`offered`,`answered`,`abandoned`,`timed_out`,`flow_out`,`turned_away`,`follow_ups`,`service_level`,`asa`,`longest_wait`,`abandon_rate`,`first_response_time`,`aht`,`missed_deadlines`]},W],breakdowns:[`wait_histogram`]},agents:{filters:[...U,`agent`],groups:[`agent`],activity:[`received`,`handled`,`signed_in_time`,`inbox_replies`,`inbox_late`,`backlog`],tiles:oo,volume:{title:`chart.time`,bars:[`busy_time`,`available_time`,`not_ready_time`]},trends:[`resolved`,`first_reply_time`,`handled`,`aht`,`wrap_up_time`,`response_time`,`acceptance_rate`,`occupancy`],tables:[{title:`table.agents`,columns:[...so,`survey_answers`],bars:!0},{title:`table.chats`,columns:[`handled`,`aht`,`wrap_up_time`,`agent_first_response_time`,`response_time`,`acceptance_rate`,`offers_missed`,`transfer_rate`,`missed_deadlines`]},{title:`table.time`,columns:[`signed_in_time`,`busy_time`,`available_time`,`not_ready_time`,`occupancy`,`concurrency`,`capacity_utilization`]},W],breakdowns:[`not_ready_reasons`,`dispositions`]},bots:{filters:[`unit`,`service`,`channel`,`bot`],groups:[`bot`],tilesFromTable:!0,activity:[`bot_conversations`,`bot_messages`],tiles:[`bot_conversations`,`bot_containment`,`bot_contained`,`bot_handovers`,`bot_messages`,`csat`],volume:{title:`chart.bots`,bars:[`bot_contained`,`bot_handovers`]},trends:[`bot_containment`,`bot_conversations`],tables:[{title:`table.bots`,columns:[`bot_conversations`,`bot_contained`,`bot_handovers`,`bot_containment`,`bot_messages`,`csat`,`survey_answers`]}],breakdowns:[`bot_results`,`survey_scores`,`bot_lookups`]},channels:{filters:U,groups:[`channel`],activity:[`started`,`closed`,`offered`,`customer_messages`,`inbox_replies`,`inbox_late`,`backlog`],tiles:oo,volume:lo,trends:[...co,`first_response_time`,`response_time`,`resolution_time`,`service_level`],tables:[uo,{title:`table.traffic`,columns:[`started`,`customer_messages`,`agent_messages`,`service_level`,`first_response_time`,`response_time`,`resolution_time`]},W],breakdowns:[]},satisfaction:{filters:[...U,`agent`,`tag`],groups:[`queue`,`agent`,`channel`,`service`],activity:[`closed`],tiles:[`csat`,`mean_score`,`survey_answers`,`survey_satisfied`,`survey_response_rate`,`closed`],trends:[`csat`,`mean_score`,`survey_response_rate`],tables:[{title:`table.satisfaction`,columns:[`csat`,`mean_score`,`survey_answers`,`survey_response_rate`],bars:!0}],breakdowns:[`survey_scores`,`dispositions`]},tags:{filters:[...U,`tag`,`missed_deadline`],groups:[`tag`,`missed_deadline`],activity:[`closed`],tiles:[`closed`,`average_wait`,`response_time`,`aht`,`resolution_time`,`csat`],trends:[],tables:[{title:`table.tags`,columns:[`closed`,`average_wait`,`first_response_time`,`response_time`,`aht`,`resolution_time`,`csat`,`survey_answers`],bars:!0}],breakdowns:[`dispositions`]}}
,G=es
,ts=e=>e?Object.keys(es):[`agents`,`satisfaction`]
,ns=[`5`,`10`,`15`,`20`,`30`,`45`,`60`,`90`,`120`,`180`,`300`,`600`]
,K=(e,t)=>e.find(e=>e===t)??e[0]
,rs=e=>G[e].tiles.includes(`service_level`)
;function is({from:e,to:t}){return!si(e)||!si(t)?`dates`:t<e?`reversed`:z(e,t)>1100?`long`:null}
function as(e,t){let n=K(ts(t.isSupervisor),e.tab)
,r=e.zone??t.zone
,i=na(t.now,ea(r)?r:`UTC`).date
,{from:a=e.to,to:o=i}=e
,s=a?`custom`:K([`7d`,...oa],e.range)
,c={from:a??i,to:o,back:{days:1}}
,l=a?is(c):null
,u=s===`custom`?l?c:ca(c.from,o):sa(s,i)
,d=G[n].filters.filter(n=>e[n]&&(t.isSupervisor||n!==`agent`))
;return{tab:n,preset:s,range:u,zone:r,step:K([no(u),...to(u)],e.step),group:K(t.isSupervisor?G[n].groups:[`agent`,...G[n].groups],e.by),time:K([`clock`,`business`],e.time),threshold:rs(n)?K([``,...ns],e.service_level):``,filters:Object.fromEntries(d.map(t=>[t,e[t]])),error:ea(r)?l:`zone`}}
var q=({range:e,zone:t,time:n,threshold:r,filters:i})=>({from:e.from,to:e.to,zone:t,time:n,service_level:Number(r)||void 0,...i})
,J=e=>Object.entries(e).flatMap(([e,t])=>t?`${encodeURIComponent(e)}=${encodeURIComponent(t)}`:[]).join(`&`)
,os=`name`
;function ss(e,t,n){let r=n.startsWith(`-`)?-1:1
,i=n.replace(/^-/,``)
,a=t.findIndex(e=>e.key===i)
;return i===`name`?[...e].sort((e,t)=>r*e.name.localeCompare(t.name,void 0,{numeric:!0})):[...e].sort((e,t)=>{let[n,i]=[e.cells[a]?.value??null,t.cells[a]?.value??null]
;return n===null||i===null?Number(n===null)-Number(i===null):r*(n-i)})}
var cs=e=>e.filter(e=>e!==`none`).join()===`other`
;function Y(e){let t=`name.${e}`
;return on(t)?k(t):o(e)}
var ls=[`none`,`other`,`no_answer`,`external_work`]
,us=e=>ls.includes(e)?Y(e):o(e)
,ds=e=>on(`name.result.${e}`)?Y(`result.${e}`):us(e)
,ec=e=>Y(`lookup.${e}`)
,tc={unit:e=>o(e,p.value?.units.find(({unit:t})=>t===e)?.title),service:b,queue:y,channel:e=>e===`web`&&!le(e)?Y(e):f(e),agent:r,bot:e=>o(e,r(e)),tag:at,missed_deadline:Y}
,X=(e,t)=>tc[e](t)
;function nc(e,t){let{units:n=[],services:r=[],queues:i=[],channels:a=[],agents:o=[],tags:s=[]}=p.value??{}
,c=e=>!t||(`unit`in e?e.unit===t:e.units.includes(t))
;return{unit:()=>n.map(e=>e.unit),service:()=>r.filter(c).map(e=>e.service),queue:()=>i.filter(c).map(e=>e.queue),channel:()=>[`web`,...a.map(e=>e.channel)],agent:()=>o.filter(c).map(e=>e.agent),bot:()=>[],tag:()=>s.filter(c).map(e=>e.tag),missed_deadline:()=>[]}[e]()}
function rc({definition:e,onClick:t,children:n}){let r=ot()
,[i,o]=w(!1)
,s=()=>o(!0)
,c=()=>o(!1)
,l=d({isOpen:i,side:`above`,gap:0})
;return de(()=>{if(!i)return;let e=new AbortController
;return addEventListener(`keydown`,({key:e})=>e===`Escape`&&c(),{signal:e.signal}),addEventListener(`scroll`,l.place,{signal:e.signal,capture:!0}),()=>e.abort()},[i]),!e&&!t?a(D,{children:n}):a(`span`,{onPointerEnter:s,onPointerLeave:c,children:[a(`button`,{ref:l.anchor,type:`button`,class:`term ${t?`sorts`:``}`,"aria-describedby":e&&r,onFocus:s,onBlur:c,onClick:t??s,children:n}),e&&a(`span`,{ref:l.box,id:r,role:`tooltip`,popover:`manual`,children:e})]})}
function ic({title:e,definition:t,note:n,controls:r,half:i,children:o}){let s=ot()
;return a(`section`,{class:`report-card ${i?`half`:``}`,"aria-labelledby":s,children:[a(`header`,{children:[a(`h2`,{id:s,children:a(rc,{definition:t,children:e})}),a(`p`,{class:`grow soft small-text`,children:n}),r]}),o]})}
function Z({label:e,value:t,options:n,onChange:r,isActive:i}){return a(`select`,{class:`field ${i?`active`:``}`,"aria-label":e,title:e,value:t,onChange:({currentTarget:e})=>r(e.value),children:n.map(([e,t])=>a(`option`,{value:e,children:t},e))})}
function ac({label:e,value:t,options:n,onChange:r}){let i=ot()
;return a(`fieldset`,{class:`switch`,"aria-label":e,children:n.map(([e,n])=>a(`label`,{children:[a(`input`,{type:`radio`,name:i,checked:e===t,onChange:()=>r(e)}),n]},e))})}
var oc=100
;function sc({cell:{text:e,href:t,heat:r},children:i=e}){return a(t?`a`:`span`,{class:`value ${r??``}`,href:t,children:[r&&a(n,{size:`small`}),i,r&&a(`span`,{class:`unseen`,children:[`, `,k(`target.missed`)]})]})}
function cc({label:e,name:t,columns:n,rows:r,total:i,sort:o,bars:s}){let[l,u]=w(oc)
,d=o?ss(r,n,o.order):r
,f=r.reduce((e,{cells:t})=>Math.max(e,t[0]?.value??0),1)
,p=e=>e.map((e,t)=>a(`td`,{"data-metric":n[t]?.key,children:a(sc,{cell:e})},t))
,m=({key:e,title:t,definition:n})=>{let r=o?.order===e?`ascending`:o?.order===`-${e}`?`descending`:void 0
;return a(`th`,{scope:`col`,"aria-sort":r,children:a(rc,{definition:n,onClick:o&&(()=>o.onOrder(function(e,t){let[n,r]=t===`name`?[t,`-${t}`]:[`-${t}`,t]
;return e===n?r:n}(o.order,e))),children:[t,r&&a(c,{size:`small`})]})},e)}
;return a(`div`,{class:`scroller`,role:`group`,"aria-label":e,tabIndex:0,children:[a(`table`,{class:s?`with-bars`:``,children:[a(`thead`,{children:a(`tr`,{children:[m({key:os,title:t}),s&&a(`td`,{}),n.map(m)]})}),a(`tbody`,{children:d.slice(0,l).map(e=>a(`tr`,{"data-id":e.key,children:[a(`th`,{scope:`row`,children:a(`bdi`,{children:e.href?a(`a`,{href:e.href,children:e.name}):e.name})}),s&&a(`td`,{class:`bar`,children:a(`span`,{style:{width:`${(e.cells[0]?.value??0)/f*100}%`}})}),p(e.cells)]},e.key))}),i&&a(`tfoot`,{children:a(`tr`,{children:[a(`th`,{scope:`row`,children:k(`table.total`)}),s&&a(`td`,{}),p(i)]})})]}),r.length>l&&a(_,{small:!0,class:`more`,onClick:()=>u(l+oc),children:k(`table.more`,{count:r.length-l})})]})}
var Q=`target`
,lc={value:null,text:``}
;function uc({view:e,layout:n,half:r}){let{selection:i,table:s}=e.data
,{group:c}=i
,{groups:l,filters:u}=e.tab
,d=k(c===`tag`?`table.tagged`:n.title)
,f=n.columns.filter(e=>e!==`turned_away`||c!==`queue`)
,p=s.rows.some(t=>e.targetOf(t)!==null)
,m=f.flatMap(e=>e===`service_level`&&p?[e,Q]:[e])
,h=s.rows.filter(e=>f.some(t=>e.metrics[t])).map(n=>{let{id:r=``}=n
,i=u.includes(c)&&s.rows.length>1
;return{key:r,name:n.name?o(r,n.name):X(c,r),href:i?`?${J({...t.value,[c]:r})}`:void 0,cells:m.map(t=>t===Q?tl(e,n):e.cell(t,n,dc(e,r),e.targetOf(n)))}})
;if(P(c)){let t=m.map(t=>t===Q?lc:el(e,t))
;t.some(({value:e})=>e)&&h.push({key:``,name:k(`table.remainder.${c}`),cells:t})
}let _=t=>P(c)?e.cell(t,e.data.total,{}):e.cell(t,s.total,{of:c})
,v=m.map(e=>e===Q?lc:_(e))
,ee=[...m,os].flatMap(e=>[`-${e}`,e])
,y=n===e.tab.tables[0]?`sort`:`sort${e.tab.tables.indexOf(n)+1}`
,b=n.title===`table.time`&&[`service`,`queue`,`channel`].some(e=>e in i.filters)
,x=[(c===`tag`||c===`missed_deadline`)&&k(`table.overlap`),c===`tag`&&!i.filters.tag&&k(`table.without.tag`)]
;return a(ic,{title:d,half:r,note:x.filter(Boolean).join(` `),controls:l.length>1&&a(ac,{label:k(`by`),value:K([c,...l],t.value.by),options:l.map(e=>[e,k(`one.${e}`)]),onChange:e=>g({by:e})}),children:h.length?a(cc,{label:d,name:k(`one.${c}`),columns:m.map(t=>t===Q?{key:t,title:k(Q)}:e.column(t)),rows:h,total:h.length>1?v:void 0,sort:{order:K(ee,t.value[y]),onOrder:e=>g({[y]:e})},bars:n.bars}):a(`p`,{children:k(b?`table.noTime`:`table.empty`)})})}
function dc({data:{selection:e}},t){let n=e.group===`tag`?e.filters.tag?.split(`,`)??[]:[]
;return{[e.group]:[...new Set([...n,t])].join()}}
function el(e,t){if(e.kind(t)!==`count`||e.data.total.metrics[t]==null)return lc;let n=ii(t,e.data.total,e.data.table)
;return{value:n,text:j(n,`count`)}}
function tl(e,t){let n=e.targetOf(t)
;if(n===null)return{value:n,text:``};let r=j(t.service_level_ms??null,`duration`)
;return{value:n,text:k(`target.within`,{target:tr(n,`ratio`),time:r})}}
var nl={up:[`replies_in_time`,`service_level`,`csat`,`mean_score`,`survey_response_rate`,`acceptance_rate`,`bot_containment`],down:[`first_reply_time`,`asa`,`average_wait`,`longest_wait`,`abandon_rate`,`aht`,`first_response_time`,`response_time`,`resolution_time`]}
;function rl({view:e}){return a(`dl`,{class:`report-tiles`,children:e.tab.tiles.map(t=>a(al,{view:e,metric:t},t))})}
var il=e=>e.split(/( \D+)/).map((e,t)=>t%2?a(`small`,{children:e},t):e)
;function al({view:e,metric:t}){let{title:n,definition:r}=e.column(t)
,i=e.cell(t,e.data.total,e.totalScope)
,o=e.kind(t)
,s=t===`service_level`&&e.target!==null&&tr(e.target,o)
;return a(`div`,{class:i.heat,"data-metric":t,children:[a(`dt`,{children:a(rc,{definition:r,children:n})}),a(`dd`,{class:`big`,children:a(sc,{cell:i,children:o===`duration`?a(`span`,{children:il(i.text)}):i.text})}),a(`dd`,{children:t===`backlog`?k(`backlog.oldest`,{time:e.cell(`oldest_wait`,e.data.total,{}).text}):a(ol,{metric:t,current:i.value,previous:e.data.previousTotal?.metrics[t]??null,kind:o})}),s&&a(`dd`,{children:k(i.heat?`target.below`:`target.is`,{target:s})})]})}
function ol({metric:e,current:t,previous:n,kind:r}){if(n===null||n===0&&r===`count`&&t!==0)return a(D,{children:k(`change.none`)});let{direction:i,amount:o=``,isPoints:s}=nr(t,n,r)??{}
;if(i===`same`)return a(D,{children:k(`change.same`)});let c=i&&function(e,t){return nl[t].includes(e)?`better`:nl[t===`up`?`down`:`up`].includes(e)?`worse`:void 0}(e,i)
;return a(D,{children:[i&&a(`b`,{class:c,title:c&&k(`change.${c}`),children:[a(`span`,{"aria-hidden":`true`,children:i===`up`?`↑`:`↓`}),a(`span`,{class:`unseen`,children:k(`change.${i}`)}),` `,s?k(`change.points`,{amount:o}):o,c&&a(`span`,{class:`unseen`,children:[` (`,k(`change.${c}`),`)`]})]}),` `,k(`change.from`,{value:j(n,r)})]})}
var sl=T(async()=>(await v(async()=>{let{Unanswered:e}=await import(`./parts-Unanswered.js`)
;return{Unanswered:e}},__vite__mapDeps([8,1,2,9]),import.meta.url)).Unanswered)
,cl=T(async()=>(await v(async()=>{let{Comments:e}=await import(`./parts-Comments.js`)
;return{Comments:e}},__vite__mapDeps([10,1,2,11]),import.meta.url)).Comments)
,ll=9e5
,ul=({total:e})=>W.columns.some(t=>e.metrics[t])
;function dl({view:e,isBusy:t}){let{data:n,tab:r}=e
,i=!r.activity.some(e=>n.total.metrics[e])
;return a(`div`,{class:`report-body`,"aria-busy":t,children:[a(tu,{data:n}),i?a(nu,{title:k(`empty.title`),text:k(n.selection.tab===`bots`?`empty.bots`:`empty.text`)}):a(eu,{view:e},n.selection.tab)]})}
function eu({view:e}){let{volume:t,trends:n,heatMap:r,tables:i,breakdowns:o}=e.tab
,s=n.length&&!t?1:0
,c=o.slice(s).filter(e=>!e.startsWith(`bot_`))
,{selection:l,total:u,backlog:d}=e.data
,f=l.tab===`satisfaction`
;return a(D,{children:[l.tab===`bots`&&a(D,{children:[a(O,{view:e,metric:`bot_results`,half:!1}),a(`p`,{class:`report-notice`,children:k(`bots.closed`,{closed:e.cell(`bot_conversations`,u,e.totalScope).text})})]}),a(rl,{view:e}),t&&a(rn,{view:e,volume:t}),n.length>0&&a(nn,{view:e}),o.slice(0,s).map(t=>a(O,{view:e,metric:t,half:!0},t)),l.tab===`overview`&&!!d?.total.waiting&&a(en,{view:e,backlog:d}),i.filter(t=>t!==W||ul(e.data)).map(t=>a(uc,{view:e,layout:t,half:f},t.title)),r&&a(tn,{view:e,metrics:r}),c.map(t=>a(O,{view:e,metric:t,half:f||c.length>1},t)),Object.keys(u.breakdowns.bot_lookups??{}).length>0&&a(D,{children:[a(O,{view:e,metric:`bot_lookups`,half:!1}),a(sl,{selection:l})]}),l.tab===`satisfaction`&&!!u.metrics.survey_answers&&a(cl,{selection:l},J(q(l)))]})}
function tu({data:{selection:e,previous:t,series:n,backlog:r,now:i}}){let{range:o,zone:s}=e
,c=rr(o,s)
,l=n.as_of?Date.parse(n.as_of):null
,u=l===null?``:ir(l,s)
,d=Date.parse(n.to)
,f=l!==null&&l<d&&i-l>ll
;return a(D,{children:[a(`p`,{class:`report-period soft small-text`,children:[a(`span`,{children:t?k(`period.compared`,{period:c,previous:rr(t,s)}):c}),a(`span`,{children:[u&&k(`period.asOf`,{time:u}),` `,io(Date.parse(n.from),d,i)&&k(`period.provisional`)]})]}),n.backfilling&&a(`p`,{class:`report-notice`,children:k(`backfilling`)}),ni(n.total)&&a(`p`,{class:`report-notice`,children:k(`uncounted`)}),r?.partial&&a(`p`,{class:`report-notice`,children:k(`backlog.partial`)}),f&&a(`p`,{class:`report-notice`,children:k(`delayed`,{time:u})})]})}
function nu({title:e,text:t,children:n}){return a(`div`,{class:`report-state`,role:`status`,children:[a(`h2`,{children:e}),a(`p`,{children:t}),n]})}
var ru=`average_wait`
,iu=e=>e.includes(`longest_wait`)?[...e,ru]:e
;function au(e){let{metrics:t}=e
;return t.longest_wait===0&&(t[ru]??null)===null?{...e,metrics:{...t,longest_wait:null}}:e}
var ou=e=>({...e,total:au(e.total),rows:e.rows.map(au)})
,su=6e4
;async function cu({filters:e,group:t}){let n=t=>ne(`GET /v1/statistics/backlog`,{query:{...e,...t},timeoutMs:su})
;try{let[e,r]=await Promise.all([n({of:t}),P(t)?n({}):null])
;return{...r??e,rows:e.rows}}catch(e){if(e instanceof C)return null;throw e}}
async function lu(e,t){let{range:n,zone:r,step:i,group:a}=e
,{tiles:o,activity:s,volume:c,trends:l,tables:u,breakdowns:d,heatMap:f,tilesFromTable:p}=G[e.tab]
,m=ua(n,t,r)
,h=async(t,n)=>{let r={...q(e),...n,metrics:[...new Set(ti(iu(t)))].join()}
;return function(e,t){let n=n=>ri(e.total)||(t?ni(n):ri(n))?{...n,metrics:{...n.metrics,...Object.fromEntries(ur.map(e=>[e,null]))}}:n
;return{...e,total:n(e.total),rows:e.rows.map(n)}}(ou(await ne(`GET /v1/statistics`,{query:r,timeoutMs:su})),`from`in n)}
,g=[...o,...s,...d]
,_=u.flatMap(e=>e.columns)
,v=[...l,...c?.bars??[],...c?.more??[],...c?.line?[c.line]:[]]
,[ee,y,b,x,te,S]=await Promise.all([h([...g,..._],{of:a}),h([...g,...v,...P(a)?_:[]],{step:i}),m?h([...o,...l],{...m,step:i}):null,m&&p?h(o,{...m,of:a}):null,f?h(f,{step:`weekday_hour`}):null,o.includes(`backlog`)?cu(e):null])
,re=e=>S?ai(e,S,t):e
,ie=re(ee)
,[C,w]=p?[ie.total,x?.total]:[re(y).total,b?.total]
;return{selection:e,now:t,previous:m,table:ie,series:y,previousSeries:b,weekdays:te,backlog:S,total:C,previousTotal:w}}
var uu=[`conversations`,`participants`,`intervals`,`chat_session_fact`]
,du={csv:`CSV`,parquet:`Parquet`}
;async function ed(e,t){let n=()=>Promise.reject(new C(0))
,r={Authorization:`Bearer ${nt.peek()?.token}`}
,i=await fetch(new URL(e,lt),{headers:r}).catch(n)
;if(!i.ok)throw new C(i.status,await i.json().catch(()=>null));let a=URL.createObjectURL(await i.blob().catch(n))
;Object.assign(document.createElement(`a`),{href:a,download:t}).click(),setTimeout(()=>URL.revokeObjectURL(a),6e4)
}
function td({selection:e,run:t}){let{range:n,zone:r,group:i,step:o,filters:c}=e
,l=(e,r,i,o)=>a(`div`,{class:`row`,children:[a(`span`,{class:`grow`,children:e}),Object.entries(du).map(([s,c])=>{let l=`${i}?${J({...o,format:s,bom:s===`csv`?`true`:``})}`
,u=()=>ed(l,`${r}_${n.from}_${n.to}.${s}`)
;return a(_,{small:!0,"aria-label":`${e}: ${c}`,onClick:()=>t(u),children:c},s)})]},r)
,u=(t,n,r)=>l(t,`report-by-${n}`,`v1/statistics`,{...q(e),...r})
,d={from:n.from,to:n.to,zone:r,unit:c.unit}
;return a(s,{label:k(`download`),icon:ee,worded:!0,children:[a(`p`,{children:k(`download.report`)}),u(k(`download.table`,{dimension:k(`one.${i}`)}),i,{of:i}),u(k(`download.series`),o,{step:o}),E.value&&a(`p`,{children:k(`download.datasets`)}),E.value&&uu.map(e=>l(k(`download.${e}`),e,`v1/statistics/export`,{...d,dataset:e}))]})}
var $=e=>g(e,{step:!0})
,nd=[Intl.DateTimeFormat().resolvedOptions().timeZone,`UTC`,...Intl.supportedValuesOf(`timeZone`)]
;function rd({selection:e,defaultZone:t}){let{tab:n,zone:r,time:i,threshold:o,filters:s}=e
,c=new Set([t,...nd,r])
;return a(`div`,{class:`report-filters`,role:`group`,"aria-label":k(`filters`),children:[a(id,{selection:e}),G[n].filters.map(e=>a(ad,{dimension:e,filters:s},e)),Object.keys(s).length>0&&a(_,{small:!0,bare:!0,onClick:()=>$(Object.fromEntries(ao.map(e=>[e,``]))),children:k(`filters.clear`)}),a(`span`,{class:`grow`}),rs(n)&&(n===`queues`||o)&&a(Z,{label:k(`threshold`),value:o,isActive:o!==``,options:[[``,k(`threshold.configured`)],...ns.map(e=>[e,k(`threshold.within`,{time:j(e*1e3,`duration`)})])],onChange:e=>$({service_level:e})}),a(Z,{label:k(`zone`),value:r,options:[...c].map(e=>[e,e.replaceAll(`_`,` `)]),onChange:e=>$({zone:e})}),a(ac,{label:k(`time`),value:i,options:[[`clock`,k(`time.clock`)],[`business`,k(`time.business`)]],onChange:e=>$({time:e})})]})}
function id({selection:{preset:e,range:t}}){let n={range:``,from:t.from,to:t.to}
,r=e=>a(`input`,{type:`date`,class:`field`,"aria-label":k(`range.${e}`),value:t[e],onChange:({currentTarget:{value:t}})=>si(t)&&g({...n,[e]:t})})
;return a(D,{children:[a(Z,{label:k(`range`),value:e,options:[...oa,`custom`].map(e=>[e,k(`range.${e}`)]),onChange:e=>$(e===`custom`?n:{range:e,from:``,to:``,step:``})}),e===`custom`&&[r(`from`),r(`to`)]]})}
function ad({dimension:e,filters:t}){let n=t[e]??``
,r=e===`agent`&&!E.value?[]:nc(e,t.unit)
;if(e===`agent`&&E.value&&h.value){let i=r.map(t=>({value:t,label:X(e,t),hint:t}))
;return a(se,{label:k(`one.agent`),choices:i,chosen:X(e,n),unit:t.unit,onChange:e=>$({agent:e})})}if(!n&&r.length<(e===`tag`?1:2))return null;let i=[...new Set([...r,n])].flatMap(t=>t?[[t,X(e,t)]]:[])
;return i.sort(([,e],[,t])=>e.localeCompare(t)),a(Z,{label:k(`one.${e}`),value:n,isActive:n!==``,options:[[``,k(`all.${e}`)],...i],onChange:t=>$({[e]:t})})}
var od={count:`count`,milliseconds:`duration`,ratio:`ratio`,number:`decimal`}
,sd={abandon_rate:`abandoned`,transfer_rate:`transfers`}
,cd=class{constructor(e,t){this.data=e,this.tab=G[e.selection.tab],this.metrics=new Map([...t.metrics,...t.breakdowns].map(e=>[e.name,e])),this.target=ct(e.table.rows.map(e=>this.targetOf(e))),this.totalScope=this.tab.tilesFromTable?{of:e.selection.group}:{}
}
targetOf({service_level_target:e}){return e===void 0||this.data.selection.threshold?null:e/100}
kind(e){return ei(e)?e===`backlog`?`count`:`duration`:od[this.metrics.get(e)?.unit??`number`]}
column(e){let t=ei(e)?k(`defined.${e}`):cn(e)||this.metrics.get(e)?.definition
;return{key:e,title:k(`metric.${e}`),definition:t}}
cell(e,t,n,r=this.target){let i=t?.metrics[e]??null
;return e===`oldest_wait`&&i!==null?{value:i,text:st(i/1e3)}:{...this.linked(e,i,n),heat:e===`service_level`?ae(i,r):``}}
linked(e,t,n){let r=this.kind(e)
,i=sd[e]
,a=t!==null&&(t>0||r!==`count`&&!i)
,o=k(`metric.${e}`)
,s={metric:i??e,label:o,...q(this.data.selection),...n}
,c=a&&this.metrics.get(e)?.drill_down
;return{value:t,text:j(t,r),href:c?`${re({view:`all`})}&${J(s)}`:void 0}}
part(e,t,n){let r=`${k(`metric.${e}`)}: ${n}`
;return this.linked(e,this.data.total.breakdowns[e]?.[t]??0,{...this.totalScope,part:t,label:r})}
}
,ld=6e4
,ud=1e4
,dd=31
;function ef(){let e=nt.value
;return e?a(tf,{who:e},e.agent):a(l,{})}
function tf({who:e}){let t=tt(()=>new m(e,{store:new ut(`sessionStorage`,`holdfast.reports.`),onFrame:()=>{},onConnect:()=>void dt()}),[])
;de(()=>(t.start(),()=>t.stop()),[]);
let n=S(!1)
,r=it(()=>rf(n,ne(`GET /v1/statistics/metrics`,{})),``)
;return a(te,{page:`reports`,socket:t,children:a(`main`,{class:`reports`,onClick:nf,children:r.data.value?a(of,{catalog:r.data.value}):a(D,{children:[a(`h1`,{children:k(`title`)}),r.problem.value?a(lf,{problem:r.problem.value}):a(sf,{isRetrying:n.value})]})})})}
function nf(e){let n=e.target.closest(`a`)?.getAttribute(`href`)
;if(!n?.startsWith(`?`)||e.ctrlKey||e.metaKey||e.shiftKey)return;e.preventDefault();
let r=Object.keys(t.value).map(e=>[e,``])
;g(Object.fromEntries([...r,...new URLSearchParams(n)]),{step:!0})
}
async function rf(e,t){try{let n=await t
;return e.value=!1,n}catch(t){throw e.value=t instanceof C&&t.retryable,t}}
function af(e){let t=S(!1)
,[n,r]=w(0)
,{data:i,problem:a}=it(async()=>e.error?null:rf(t,lu(e,ce.now())),JSON.stringify(e),n)
,o=ie(null)
;return(i.value||a.value)&&(o.current=i.value),de(()=>{let{series:n,now:a=0}=i.value??{}
,o=n&&Date.parse(n.to)>a-864e5
,s=z(e.range.from,e.range.to)<=dd
;if(!n?.backfilling&&!(o&&s))return;let c=setInterval(()=>document.hidden||t.peek()||r(e=>e+1),n?.backfilling&&s?ud:ld)
;return()=>clearInterval(c)},[i.value]),{loaded:o.current,isBusy:!i.value,problem:a.value,isRetrying:t.value}}
function of({catalog:e}){let n=as(t.value,{zone:e.zone,now:ce.now(),isSupervisor:E.value})
,{loaded:r,isBusy:i,problem:o,isRetrying:s}=af(n)
,c=oe(cf)
,l=()=>n.error?a(nu,{title:k(`error.title`),text:k(`error.${n.error}`,{count:V})}):o?a(lf,{problem:o}):r?a(dl,{view:new cd(r,e),isBusy:i}):a(sf,{isRetrying:s})
,u=[r&&s&&k(`retrying`),c.error.value&&k(`download.failed`,{reason:c.error.value})]
;return a(D,{children:[a(`header`,{children:[a(`h1`,{children:k(`title`)}),a(`nav`,{class:`report-tabs`,"aria-label":k(`title`),children:ts(E.value).map(e=>a(`a`,{href:`?${J({...t.value,tab:e})}`,"aria-current":e===n.tab?`page`:void 0,children:k(e===`agents`&&!E.value?`tab.own`:`tab.${e}`)},e))}),a(`span`,{class:`soft`,role:`status`,children:c.busy.value&&k(`download.busy`)}),e.sample&&a(`span`,{class:`chip`,children:k(`sample`)}),!n.error&&a(td,{selection:n,run:c.run})]}),a(rd,{selection:n,defaultZone:e.zone}),u.some(Boolean)&&a(`p`,{class:`report-notice`,role:`alert`,children:u.filter(Boolean).join(` `)}),l()]})}
function sf({isRetrying:e}){return a(`p`,{class:`report-state`,role:`status`,children:k(e?`retrying`:`loading`)})}
function cf(e){return e.status===403?k(`error.forbidden`):e.code===`malformed_query`?k(`error.query`,{detail:i(e.detail??``)}):et(e)}
function lf({problem:e}){return e.code===`level_too_low`?a(nu,{title:k(`level.title`),text:k(`level.text`)}):a(nu,{title:k(`error.title`),text:cf(e.details),children:location.search&&a(`a`,{href:`?`,children:k(`error.reset`)})})}
export{j as C,cr as S,k as T,or as _,rc as a,tr as b,ds as c,K as d,J as f,ia as g,to as h,ic as i,cs as l,io as m,cc as n,ec as o,ns as p,Z as r,us as s,ef as t,q as u,ir as v,lr as w,sr as x,ar as y};