const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./charts-Backlog.js`,`./shared.js`,`./shared.css`,`./Chart.js`,`./scales.js`,`./charts-Breakdown.js`,`./charts-HeatMap.js`,`./charts-Trends.js`,`./parts-Unanswered.js`,`./Unanswered.css`,`./parts-Comments.js`,`./Comments.css`]))=>i.map(i=>d[i])
;import{$n as e,$r as t,An as n,Bt as r,Ct as i,Fr as a,Gn as o,Hn as s,I as c,In as l,Ir as u,Jn as d,Jr as f,L as p,Ln as m,P as h,Rr as g,S as _,Sr as v,Tn as y,Vr as b,Vt as ee,X as te,Y as ne,Zr as re,cr as x,d as ie,dr as ae,dt as oe,ei as se,er as ce,fr as S,ft as le,g as ue,jn as de,kn as et,ni as C,ot as tt,q as nt,st as w,ti as rt,tt as it,u as at,ur as ot,ut as st,vr as T,wn as E,x as D,xn as ct,xr as lt,yr as ut,zn as dt}from"./shared.js";var en=w(async()=>(await a(async()=>{let{Backlog:e}=await import(`./charts-Backlog.js`)
;return{Backlog:e}},__vite__mapDeps([0,1,2,3,4]),import.meta.url)).Backlog)
,O=w(async()=>(await a(async()=>{let{Breakdown:e}=await import(`./charts-Breakdown.js`)
;return{Breakdown:e}},__vite__mapDeps([5,3,1,2,4]),import.meta.url)).Breakdown)
,tn=w(async()=>(await a(async()=>{let{HeatMap:e}=await import(`./charts-HeatMap.js`)
;return{HeatMap:e}},__vite__mapDeps([6,1,2,4]),import.meta.url)).HeatMap)
,nn=w(async()=>(await a(async()=>{let{Trend:e}=await import(`./charts-Trends.js`)
;return{Trend:e}},__vite__mapDeps([7,1,2,3,4]),import.meta.url)).Trend)
,rn=w(async()=>(await a(async()=>{let{Volume:e}=await import(`./charts-Trends.js`)
;return{Volume:e}},__vite__mapDeps([7,1,2,3,4]),import.meta.url)).Volume)
,an={title:`Reports`,sample:`Sample data`,"tab.overview":`Overview`,"tab.queues":`Queues`,"tab.agents":`Agents`,"tab.own":`My figures`,"tab.bots":`Bots`,"tab.channels":`Channels`,"tab.satisfaction":`Satisfaction`,"tab.tags":`Tags`,filters:`Filters`,"filters.clear":`Clear filters`,range:`Period`,"range.today":`Today`,"range.yesterday":`Yesterday`,"range.7d":`Last 7 days`,"range.30d":`Last 30 days`,"range.90d":`Last 90 days`,"range.week":`This week`,"range.last_week":`Last week`,"range.month":`This month`,"range.last_month":`Last month`,"range.year":`This year`,"range.custom":`Custom period`,"range.from":`First day`,"range.to":`Last day`,zone:`Time zone`,time:`Time basis`,"time.clock":`Clock time`,"time.business":`Business hours`,step:`Interval`,"step.15m":`By 15 minutes`,"step.hour":`By hour`,"step.day":`By day`,"step.week":`By week`,"step.month":`By month`,threshold:`Service level threshold`,"threshold.configured":`Configured threshold`,"threshold.within":`Answered within {time}`,by:`Group by`,"one.unit":`Unit`,"one.service":`Service`,"one.queue":`Queue`,"one.channel":`Channel`,"one.agent":`Agent`,"one.bot":`Bot`,"one.tag":`Tag`,"one.missed_deadline":`Missed deadline`,"all.unit":`All units`,"all.service":`All services`,"all.queue":`All queues`,"all.channel":`All channels`,"all.agent":`All agents`,"all.bot":`All bots`,"all.tag":`All tags`,"all.missed_deadline":`All deadlines`,"name.web":`Web chat`,"name.none":`None`,"name.other":`Other`,"name.first":`First reply`,"name.next":`Next reply`,"name.idle":`Inactivity`,"name.no_answer":`Missed offers`,"name.external_work":`Work in another system`,"period.compared":`{period}, compared with {previous}.`,"period.asOf":`Data as of {time}.`,"period.provisional":`The last 15 minutes are provisional.`,"change.up":`up`,"change.down":`down`,"change.better":`better`,"change.worse":`worse`,"change.same":`No change`,"change.points":`{amount} pts`,"change.from":`from {value}`,"change.none":`No earlier figure`,target:`Target`,"target.is":`Target {target}`,"target.within":`{target} in {time}`,"target.below":`Below the {target} target`,"target.missed":`below target`,"chart.table":`Table`,"chart.image":`Chart: {title}. The Table button shows its figures.`,"chart.provisional":`provisional`,"chart.metric":`Metric of the trend`,"chart.trend":`Trend`,"chart.previous":`Previous period`,"chart.volume":`Queue volume`,"chart.bots":`Bot outcomes`,"chart.time":`Agent time`,"chart.cumulative":`Cumulative share`,"comments.title":`Survey comments`,"comments.score":`Score {score}`,"comments.loading":`Loading comments…`,"comments.none":`No comments in these ratings.`,"comments.read":{one:`From the newest rating`,other:`From the newest {count} ratings`},"comments.more":`Read older ratings`,"heat.title":`By weekday and hour`,"heat.metric":`Metric of the heat map`,"heat.day":`Day`,"heat.peak":`Highest: {value}, {day} {hour}`,"heat.low":`Lowest: {value}, {day} {hour}`,"part.wait_histogram":`Wait`,"part.dispositions":`Outcome`,"part.survey_scores":`Score`,"part.bot_lookups":`Outcome`,"name.lookup.offered":`Articles offered`,"name.lookup.answered":`Answer generated`,"name.lookup.fallback":`Model failed, articles offered`,"name.lookup.helpful":`Helped`,"name.lookup.not_found":`Nothing found`,"name.lookup.declined":`Model declined`,"name.lookup.rejected":`Did not help`,"unanswered.title":`Unanswered questions`,"unanswered.note":`The latest 200, filtered only by unit, service and channel`,"unanswered.none":`There are none in this period.`,"unanswered.near":`Nearest article: {title}`,"unanswered.far":`No similar article`,"unanswered.open":`Open the conversation`,"unanswered.improve":`Add to this article`,"unanswered.write":`Write an article`,"unanswered.download":`Download questions`,"bots.all":`Includes conversations that are still open.`,"bots.closed":`Containment and handovers below cover closed conversations only ({closed}). Handovers that are still open are missing, so containment is too high until they close.`,"name.result.solved":`Solved`,"name.result.agent":`Handed over by the bot`,"name.result.handed_over":`Handed over after silence`,"part.bot_results":`Result`,"part.not_ready_reasons":`Reason`,"table.total":`Total`,"table.more":`Show more ({count} remaining)`,"table.count":`Count`,"table.duration":`Time`,"table.share":`Share`,"table.noDispositions":`An outcome counts as Other unless its service lists it. An admin can add the codes in the console, in the service’s Outcomes setting.`,"table.empty":`Nothing was recorded in this period.`,"table.queues":`Queue performance`,"table.agents":`Agent performance`,"table.time":`Time by state`,"table.bots":`Bot performance`,"table.channels":`Channel performance`,"table.satisfaction":`Satisfaction in detail`,"table.tags":`Closed conversations`,"table.overlap":`A conversation counts in every row that applies, so rows can add up to more than the total.`,"table.without.queue":`Conversations without a queue count in the tiles, but not in this table.`,"table.without.agent":`Conversations without an agent count in the tiles, but not in this table.`,"table.without.tag":`Conversations without a tag count in the tiles, but not in this table.`,"table.tagged":`Tagged conversations`,"table.noTime":`Agent time belongs to no service, queue or channel. Clear those filters to see it.`,download:`Download`,"download.report":`This report`,"download.table":`{dimension} table`,"download.series":`Over time`,"download.datasets":`Raw data for this period and unit`,"download.conversations":`Conversations`,"download.participants":`Participants`,"download.intervals":`Quarter-hour intervals`,"download.chat_session_fact":`Info Mart chat sessions`,"download.busy":`Preparing the file…`,"download.failed":`The download failed. {reason}`,loading:`Loading the report…`,retrying:`The server cannot provide the report right now. This page keeps trying.`,backfilling:`Earlier conversations are still being added, newest first, so figures may be too low. This page refreshes automatically.`,delayed:`Figures are delayed: nothing after {time} is included. If this continues, tell your administrator.`,"empty.title":`No activity in this period`,"empty.text":`Choose a longer period or fewer filters. New conversations appear within a few minutes.`,"empty.bots":`No customer wrote to a bot. Choose a longer period or fewer filters.`,"level.title":`Reports are not enabled yet`,"level.text":`Ask an administrator to add a [reports] section to the configuration once all nodes are upgraded. Earlier conversations are then included automatically.`,"error.title":`This report cannot be shown`,"error.reset":`Open the default report`,"error.dates":`The link has an invalid date. Choose a period above.`,"error.reversed":`The last day is before the first day. Change one of the dates.`,"error.long":`A report covers at most {count} days. Choose a shorter period.`,"error.zone":`The link has an unknown time zone. Choose a time zone above.`,"error.forbidden":`You do not have access to these figures. Supervisors see their units, and agents see their own work.`,"error.query":`Choose a shorter period or fewer filters. The server reported: {detail}`,uncounted:`Received, Resolved and First reply omit conversations from before storage level 6. To add those that were not erased, an administrator raises the level and runs “holdfast statistics rebuild”.`,"tiles.only.agent":`These totals omit what no agent had, such as a target that was missed while unassigned.`,"tiles.only.queue":`These totals omit what happened outside a queue. The overview includes it.`,"chart.received":`Received and resolved`,"table.chats":`Live chats`,"table.traffic":`Messages and queues`,"backlog.ages":`Backlog by age`,"backlog.places":`Where customers wait`,"backlog.now":`Now, whatever the period`,"backlog.place":`List`,"backlog.queued":`In a queue`,"backlog.inbox":`In the inbox`,"backlog.snoozed":`Snoozed`,"backlog.follow_up":`Follow-up`,"backlog.oldest":`Oldest wait: {time}`,"backlog.partial":`The backlog is incomplete, because a list is too long to count or a node does not respond.`,"defined.backlog":`Customers who wait for an answer now: in a queue, in the inbox, snoozed or as a follow-up.`,"defined.oldest_wait":`The longest wait in the backlog, in clock time.`,"metric.received":`Received`,"metric.resolved":`Resolved`,"metric.first_reply_time":`First reply`,"metric.backlog":`Backlog now`,"metric.oldest_wait":`Oldest wait`,"table.inbox":`Inbox`,"metric.inbox_replies":`Replies`,"metric.replies_in_time":`Replies in time`,"metric.inbox_late":`Missed targets`,"metric.inbox_reply_time":`Reply time`,"metric.started":`Conversations`,"metric.closed":`Closed`,"metric.follow_ups":`Needed follow-up`,"metric.turned_away":`Turned away`,"metric.offered":`Offered`,"metric.answered":`Answered`,"metric.abandoned":`Abandoned`,"metric.timed_out":`Timed out`,"metric.flow_out":`Flow-out`,"metric.service_level":`Service level`,"metric.abandon_rate":`Abandon rate`,"metric.asa":`Speed of answer`,"metric.average_wait":`Average wait`,"metric.longest_wait":`Longest wait`,"metric.time_to_abandon":`Time to abandon`,"metric.first_response_time":`First response`,"metric.agent_first_response_time":`Response after accepting`,"metric.response_time":`Response time`,"metric.resolution_time":`Resolution time`,"metric.missed_deadlines":`Missed deadlines`,"metric.handled":`Handled`,"metric.aht":`Handle time`,"metric.wrap_up_time":`Wrap-up`,"metric.offers_missed":`Offers missed`,"metric.acceptance_rate":`Acceptance rate`,"metric.transfer_rate":`Transfer rate`,"metric.signed_in_time":`Signed in`,"metric.busy_time":`Busy`,"metric.available_time":`Available`,"metric.not_ready_time":`Unavailable`,"metric.occupancy":`Occupancy`,"metric.concurrency":`Concurrency`,"metric.capacity_utilization":`Capacity used`,"metric.bot_conversations":`Bot conversations`,"metric.bot_contained":`Contained`,"metric.bot_handovers":`Handed over`,"metric.bot_containment":`Containment`,"metric.bot_messages":`Bot messages`,"metric.customer_messages":`Customer messages`,"metric.agent_messages":`Agent messages`,"metric.csat":`Satisfaction`,"metric.mean_score":`Mean score`,"metric.survey_answers":`Ratings`,"metric.survey_satisfied":`Satisfied`,"metric.survey_response_rate":`Response rate`,"metric.wait_histogram":`Wait before answer`,"metric.dispositions":`Outcomes`,"metric.survey_scores":`Scores`,"metric.bot_lookups":`Article lookups`,"metric.bot_results":`Bot results`,"metric.not_ready_reasons":`Unavailable by reason`}
,k=u(an,{de:()=>a(()=>import(`./reports-de.js`),[],import.meta.url)})
,on=e=>e in an
,sn=Object.keys(an).flatMap(e=>e.match(/^metric\.(.*)/)?.[1]??[])
,cn=u(Object.fromEntries(sn.map(e=>[e,``])),{de:()=>a(()=>import(`./reports-definitions-de.js`),[],import.meta.url)})
,ln=6e4
,un=36e5
,dn=new Map
;function er(e,t){let n=`${g.value} ${JSON.stringify(t)}`
;return dn.has(n)||dn.set(n,new e(g.value,t)),dn.get(n)}
var A=(e,t,n={})=>er(Intl.NumberFormat,{minimumFractionDigits:t,maximumFractionDigits:t,...n}).format(e)
;function j(e,t){return e===null?`–`:t===`duration`?it(e/1e3):t===`ratio`?A(e,1,{style:`percent`}):A(e,t===`count`?0:2)}
function tr(e,t){if(t===`ratio`)return A(e,0,{style:`percent`});if(t===`duration`&&e>=ln){let[t,n]=e>=un?[`hours`,un]:[`minutes`,ln]
;return lt(`wait.${t}`,{count:A(e/n,0,{maximumFractionDigits:+(e<10*n)})})}return t===`duration`?j(e,t):A(e,0,e<1e4?{}:{notation:`compact`})}
function nr(e,t,n){if(e===null||t===null)return null;let r=n===`count`||n===`duration`
,i=e-t
;if(r&&t===0&&i!==0)return null;let a=e=>r?j(e&&e/t,`ratio`):n===`ratio`?A(e*100,1):A(e,2)
,o=a(Math.abs(i))
;return{direction:o===a(0)||j(e,n)===j(t,n)?`same`:i>0?`up`:`down`,amount:o,isPoints:n===`ratio`}}
var M=(e,t)=>er(Intl.DateTimeFormat,{timeZone:e,...t})
,N={day:`numeric`,month:`short`}
;function rr({from:e,to:t},n){return(e.includes(`T`)?M(n,{...N,...v}):M(`UTC`,{...N,year:`numeric`})).formatRange(new Date(e),new Date(t))}
var ir=(e,t)=>M(t,{...N,...v}).format(e)
;function ar(e,t,n,r){if(n===`month`)return M(r,{month:`long`,year:`numeric`}).format(e);if(n===`week`)return M(r,N).formatRange(e,t-1);let i=n===`day`?{}:{...v,timeZoneName:`shortOffset`}
;return M(r,{weekday:`short`,...N,...i}).format(e)}
var or=e=>M(`UTC`,v).format(e*un)
;function sr(e){let t=M(`UTC`,{hour:`numeric`})
;return t.resolvedOptions().hour12?t.format(e*un):String(e).padStart(2,`0`)}
function cr(e,t,n,r){if(t===`month`)return M(n,{month:`short`,year:`numeric`}).format(e);let i=t===`hour`||t===`15m`?M(n,v).format(e):``
;return i&&(r||i!==or(0))?i:M(n,N).format(e)}
var lr=e=>M(`UTC`,{weekday:`short`}).format(Date.UTC(2024,0,e))
,ur=[`received`,`resolved`,`first_reply_time`]
,dr=[`started`,`closed`,`classified`]
,ei=e=>e===`backlog`||e===`oldest_wait`
,ti=e=>[...e,...e.some(e=>ur.includes(e))?dr:[]].filter(e=>!ei(e))
;function ni({metrics:e}){let t=e.classified
;return t!=null&&t<(e.started??0)+(e.closed??0)}
var ri=e=>ni(e)&&!e.metrics.classified
;function ii(e,t,n){let r=(e,t)=>{let r=t?.oldest_since?Math.max(0,n-Date.parse(t.oldest_since)):null
;return{...e,metrics:{...e.metrics,backlog:t?.waiting??0,oldest_wait:r}}}
,[i,a]=[new Map(Object.entries(t.rows)),new Set(e.rows.map(({id:e})=>e))]
,o=[...i.keys()].filter(e=>!a.has(e)).map(e=>({id:e,metrics:{},breakdowns:{}}))
,s=[...e.rows,...o].map(e=>r(e,i.get(e.id??``)))
;return{...e,total:r(e.total,t.total),rows:s}}
var ai=6e4
,P=864e5
,F=e=>new Date(`${e}T00:00:00Z`)
,I=e=>new Date(e).toISOString().slice(0,10)
,oi=e=>/^[12]\d{3}-\d\d-\d\d$/.test(e)&&!Number.isNaN(+F(e))&&I(+F(e))===e
,L=(e,t)=>I(+F(e)+t*P)
,R=(e,t)=>(+F(t)-F(e))/P+1
,si=e=>L(e,-((F(e).getUTCDay()+6)%7))
;function z(e,t=0){let n=F(e)
;return I(Date.UTC(n.getUTCFullYear(),n.getUTCMonth()+t,1))}
var ci=e=>L(z(e,1),-1)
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
;return{date:I(n),minutes:n%P/ai}}
function na(e,t,n){let r=+F(e)+t*ai
,i=e=>r-(ea(e,n)-e)
,a=i(r-P)
;return[a,i(r+P)].find(e=>ea(e,n)===r)??a}
var ra=e=>`${new Date(e).toISOString().slice(0,19)}Z`
,B=1100
,V=e=>t=>({from:L(t,1-e),to:t,back:{days:e}})
,ia={today:V(1),yesterday:e=>V(1)(L(e,-1)),"7d":V(7),"30d":V(30),"90d":V(90),week:e=>({from:si(e),to:e,back:{days:7}}),last_week:e=>V(7)(L(si(e),-1)),month:e=>({from:z(e),to:e,back:{months:1}}),last_month:e=>sa(z(e,-1),L(z(e),-1)),year:e=>({from:`${e.slice(0,4)}-01-01`,to:e,back:{months:12}})}
,aa=Object.keys(ia)
,oa=(e,t)=>ia[e](t)
;function sa(e,t){let n=R(e,t)
;return{from:e,to:t,back:e===z(e)&&t===ci(t)?{months:Math.round(n/30.44)}:{days:n}}}
function ca(e,t){return`days`in t?L(e,-t.days):L(z(e,-t.months),Number(e.slice(8))-1)}
function la({from:e,to:t,back:n},r,i){let{date:a,minutes:o}=ta(r,i)
;if(a<e)return null;let s={from:ca(e,n),to:L(e,-1)}
,c=ca(a,n)
;if(a>t||c>s.to)return s;let l=na(c,Math.max(15,Math.round(o/15)*15),i)
;return{from:ra(na(s.from,0,i)),to:ra(l)}}
var ua=[`15m`,`hour`,`day`,`week`,`month`]
,da={"15m":[1,0,2],hour:[1,2,14],day:[2,92,366],week:[8,366,B],month:[32,B,B]}
;function eo({from:e,to:t}){let n=R(e,t)
;return ua.filter(e=>n>=da[e][0]&&n<=da[e][2])}
var to=({from:e,to:t})=>ua.find(n=>R(e,t)<=da[n][1])??`month`
,no=9e5
,ro=(e,t,n)=>e<=n&&t>n-no
,io=[`unit`,`service`,`queue`,`channel`,`agent`,`bot`,`tag`,`missed_deadline`]
,H=[`unit`,`service`,`queue`,`channel`]
,ao=[`received`,`resolved`,`first_reply_time`,`replies_in_time`,`backlog`,`csat`]
,oo=[`received`,`resolved`,`first_reply_time`,`replies_in_time`,`backlog`,`oldest_wait`,`csat`]
,so=[`first_reply_time`,`replies_in_time`,`csat`,`received`,`resolved`]
,co={title:`chart.received`,bars:[`received`],line:`resolved`}
,lo={title:`table.channels`,columns:oo,bars:!0}
,U={title:`table.inbox`,columns:[`inbox_replies`,`replies_in_time`,`inbox_late`,`inbox_reply_time`]}
,uo={overview:{filters:H,groups:[`channel`],activity:[`started`,`closed`,`received`,`offered`,`inbox_replies`,`inbox_late`,`backlog`],tiles:ao,volume:co,trends:so,heatMap:[`received`,`first_reply_time`],tables:[lo],breakdowns:[]},queues:{filters:H,groups:[`queue`,`service`],tilesFromTable:!0,activity:[`offered`,`answered`,`abandoned`,`turned_away`,`handled`,`inbox_replies`,`inbox_late`],tiles:[`offered`,`answered`,`service_level`,`asa`,`longest_wait`,`abandon_rate`],volume:{title:`chart.volume`,bars:[`answered`,`timed_out`,`abandoned`],more:[`offered`]},trends:[`service_level`,`offered`,`asa`,`longest_wait`,`abandon_rate`,`time_to_abandon`,`first_response_time`],heatMap:[`offered`,`service_level`,`asa`,`abandoned`],tables:[{title:`table.queues`,columns:[`offered`,`answered`,`abandoned`,`timed_out`,`flow_out`,`turned_away`,`follow_ups`,`service_level`,`asa`,`longest_wait`,`abandon_rate`,`first_response_time`,`aht`,`missed_deadlines`]},U],breakdowns:[`wait_histogram`]},agents:{filters:[...H,`agent`],groups:[`agent`],tilesFromTable:!0,activity:[`received`,`handled`,`signed_in_time`,`inbox_replies`,`inbox_late`,`backlog`],tiles:ao,volume:{title:`chart.time`,bars:[`busy_time`,`available_time`,`not_ready_time`]},trends:[`resolved`,`first_reply_time`,`handled`,`aht`,`wrap_up_time`,`response_time`,`acceptance_rate`,`occupancy`],tables:[{title:`table.agents`,columns:[...oo,`survey_answers`],bars:!0},{title:`table.chats`,columns:[`handled`,`aht`,`wrap_up_time`,`agent_first_response_time`,`response_time`,`acceptance_rate`,`offers_missed`,`transfer_rate`,`missed_deadlines`]},{title:`table.time`,columns:[`signed_in_time`,`busy_time`,`available_time`,`not_ready_time`,`occupancy`,`concurrency`,`capacity_utilization`]},U],breakdowns:[`not_ready_reasons`,`dispositions`]},bots:{filters:[`unit`,`service`,`channel`,`bot`],groups:[`bot`],tilesFromTable:!0,activity:[`bot_conversations`,`bot_messages`],tiles:[`bot_conversations`,`bot_containment`,`bot_contained`,`bot_handovers`,`bot_messages`,`csat`],volume:{title:`chart.bots`,bars:[`bot_contained`,`bot_handovers`]},trends:[`bot_containment`,`bot_conversations`],tables:[{title:`table.bots`,columns:[`bot_conversations`,`bot_contained`,`bot_handovers`,`bot_containment`,`bot_messages`,`csat`,`survey_answers`]}],breakdowns:[`bot_results`,`survey_scores`,`bot_lookups`]},channels:{filters:H,groups:[`channel`],activity:[`started`,`closed`,`offered`,`customer_messages`,`inbox_replies`,`inbox_late`,`backlog`],tiles:ao,volume:co,trends:[...so,`first_response_time`,`response_time`,`resolution_time`,`service_level`],tables:[lo,{title:`table.traffic`,columns:[`started`,`customer_messages`,`agent_messages`,`service_level`,`first_response_time`,`response_time`,`resolution_time`]},U],breakdowns:[]},satisfaction:{filters:[...H,`agent`,`tag`],groups:[`queue`,`agent`,`channel`,`service`],activity:[`closed`],tiles:[`csat`,`mean_score`,`survey_answers`,`survey_satisfied`,`survey_response_rate`,`closed`],trends:[`csat`,`mean_score`,`survey_response_rate`],tables:[{title:`table.satisfaction`,columns:[`csat`,`mean_score`,`survey_answers`,`survey_response_rate`],bars:!0}],breakdowns:[`survey_scores`,`dispositions`]},tags:{filters:[...H,`tag`,`missed_deadline`],groups:[`tag`,`missed_deadline`],activity:[`closed`],tiles:[`closed`,`average_wait`,`response_time`,`aht`,`resolution_time`,`csat`],trends:[],tables:[{title:`table.tags`,columns:[`closed`,`average_wait`,`first_response_time`,`response_time`,`aht`,`resolution_time`,`csat`,`survey_answers`],bars:!0}],breakdowns:[`dispositions`]}}
,W=uo
,es=e=>e?Object.keys(uo):[`agents`,`satisfaction`]
,ts=[`5`,`10`,`15`,`20`,`30`,`45`,`60`,`90`,`120`,`180`,`300`,`600`]
,G=(e,t)=>e.find(e=>e===t)??e[0]
,ns=e=>W[e].tiles.includes(`service_level`)
;function rs({from:e,to:t}){return!oi(e)||!oi(t)?`dates`:t<e?`reversed`:R(e,t)>1100?`long`:null}
function is(e,t){let n=G(es(t.isSupervisor),e.tab)
,r=e.zone??t.zone
,i=ta(t.now,di(r)?r:`UTC`).date
,{from:a=e.to,to:o=i}=e
,s=a?`custom`:G([`7d`,...aa],e.range)
,c={from:a??i,to:o,back:{days:1}}
,l=a?rs(c):null
,u=s===`custom`?l?c:sa(c.from,o):oa(s,i)
,d=W[n].filters.filter(n=>e[n]&&(t.isSupervisor||n!==`agent`))
;return{tab:n,preset:s,range:u,zone:r,step:G([to(u),...eo(u)],e.step),group:G(t.isSupervisor?W[n].groups:[`agent`,...W[n].groups],e.by),time:G([`clock`,`business`],e.time),threshold:ns(n)?G([``,...ts],e.service_level):``,filters:Object.fromEntries(d.map(t=>[t,e[t]])),error:di(r)?l:`zone`}}
var K=({range:e,zone:t,time:n,threshold:r,filters:i})=>({from:e.from,to:e.to,zone:t,time:n,service_level:Number(r)||void 0,...i})
,q=e=>Object.entries(e).flatMap(([e,t])=>t?`${encodeURIComponent(e)}=${encodeURIComponent(t)}`:[]).join(`&`)
,as=`name`
;function os(e,t,n){let r=n.startsWith(`-`)?-1:1
,i=n.replace(/^-/,``)
,a=t.findIndex(e=>e.key===i)
;return i===`name`?[...e].sort((e,t)=>r*e.name.localeCompare(t.name,void 0,{numeric:!0})):[...e].sort((e,t)=>{let[n,i]=[e.cells[a]?.value??null,t.cells[a]?.value??null]
;return n===null||i===null?Number(n===null)-Number(i===null):r*(n-i)})}
var ss=e=>e.filter(e=>e!==`none`).join()===`other`
;function J(e){let t=`name.${e}`
;return on(t)?k(t):T(e)}
var cs=[`none`,`other`,`no_answer`,`external_work`]
,ls=e=>cs.includes(e)?J(e):T(e)
,us=e=>on(`name.result.${e}`)?J(`result.${e}`):ls(e)
,ds=e=>J(`lookup.${e}`)
,ec={unit:e=>T(e,de.value?.units.find(({unit:t})=>t===e)?.title),service:s,queue:dt,channel:e=>e===`web`&&!et(e)?J(e):n(e),agent:y,bot:e=>T(e,y(e)),tag:o,missed_deadline:J}
,Y=(e,t)=>ec[e](t)
;function tc(e,t){let{units:n=[],services:r=[],queues:i=[],channels:a=[],agents:o=[],tags:s=[]}=de.value??{}
,c=e=>!t||(`unit`in e?e.unit===t:e.units.includes(t))
;return{unit:()=>n.map(e=>e.unit),service:()=>r.filter(c).map(e=>e.service),queue:()=>i.filter(c).map(e=>e.queue),channel:()=>[`web`,...a.map(e=>e.channel)],agent:()=>o.filter(c).map(e=>e.agent),bot:()=>[],tag:()=>s.filter(c).map(e=>e.tag),missed_deadline:()=>[]}[e]()}
function X({definition:e,onClick:n,children:r}){let i=t()
,[a,o]=se(!1)
,s=()=>o(!0)
,l=()=>o(!1)
,u=c({isOpen:a,side:`above`,gap:0})
;return rt(()=>{if(!a)return;let e=new AbortController
;return addEventListener(`keydown`,({key:e})=>e===`Escape`&&l(),{signal:e.signal}),addEventListener(`scroll`,u.place,{signal:e.signal,capture:!0}),()=>e.abort()},[a]),!e&&!n?E(C,{children:r}):E(`span`,{onPointerEnter:s,onPointerLeave:l,children:[E(`button`,{ref:u.anchor,type:`button`,class:`term ${n?`sorts`:``}`,"aria-describedby":e&&i,onFocus:s,onBlur:l,onClick:n??s,children:r}),e&&E(`span`,{ref:u.box,id:i,role:`tooltip`,popover:`manual`,children:e})]})}
function nc({title:e,definition:n,note:r,controls:i,half:a,children:o}){let s=t()
;return E(`section`,{class:`report-card ${a?`half`:``}`,"aria-labelledby":s,children:[E(`header`,{children:[E(`h2`,{id:s,children:E(X,{definition:n,children:e})}),E(`p`,{class:`grow soft small-text`,children:r}),i]}),o]})}
function Z({label:e,value:t,options:n,onChange:r,isActive:i}){return E(`select`,{class:`field ${i?`active`:``}`,"aria-label":e,title:e,value:t,onChange:({currentTarget:e})=>r(e.value),children:n.map(([e,t])=>E(`option`,{value:e,children:t},e))})}
function rc({label:e,value:n,options:r,onChange:i}){let a=t()
;return E(`fieldset`,{class:`switch`,"aria-label":e,children:r.map(([e,t])=>E(`label`,{children:[E(`input`,{type:`radio`,name:a,checked:e===n,onChange:()=>i(e)}),t]},e))})}
var ic=100
;function ac({cell:{text:e,href:t,heat:n},children:r=e}){return E(t?`a`:`span`,{class:`value ${n??``}`,href:t,children:[n&&E(ct,{size:`small`}),r,n&&E(`span`,{class:`unseen`,children:[`, `,k(`target.missed`)]})]})}
function oc({label:e,name:t,columns:n,rows:a,total:o,sort:s,bars:c}){let[l,u]=se(ic)
,d=s?os(a,n,s.order):a
,f=a.reduce((e,{cells:t})=>Math.max(e,t[0]?.value??0),1)
,p=e=>e.map((e,t)=>E(`td`,{"data-metric":n[t]?.key,children:E(ac,{cell:e})},t))
,m=({key:e,title:t,definition:n})=>{let i=s?.order===e?`ascending`:s?.order===`-${e}`?`descending`:void 0
;return E(`th`,{scope:`col`,"aria-sort":i,children:E(X,{definition:n,onClick:s&&(()=>s.onOrder(function(e,t){let[n,r]=t===`name`?[t,`-${t}`]:[`-${t}`,t]
;return e===n?r:n}(s.order,e))),children:[t,i&&E(r,{size:`small`})]})},e)}
;return E(`div`,{class:`scroller`,role:`group`,"aria-label":e,tabIndex:0,children:[E(`table`,{class:c?`with-bars`:``,children:[E(`thead`,{children:E(`tr`,{children:[m({key:as,title:t}),c&&E(`td`,{}),n.map(m)]})}),E(`tbody`,{children:d.slice(0,l).map(e=>E(`tr`,{"data-id":e.key,children:[E(`th`,{scope:`row`,children:E(`bdi`,{children:e.href?E(`a`,{href:e.href,children:e.name}):e.name})}),c&&E(`td`,{class:`bar`,children:E(`span`,{style:{width:`${(e.cells[0]?.value??0)/f*100}%`}})}),p(e.cells)]},e.key))}),o&&E(`tfoot`,{children:E(`tr`,{children:[E(`th`,{scope:`row`,children:k(`table.total`)}),c&&E(`td`,{}),p(o)]})})]}),a.length>l&&E(i,{small:!0,class:`more`,onClick:()=>u(l+ic),children:k(`table.more`,{count:a.length-l})})]})}
var Q=`target`
;function sc({view:e,layout:t,half:n}){let{selection:r,table:i}=e.data
,{group:a}=r
,{groups:o,filters:s}=e.tab
,c=k(a===`tag`?`table.tagged`:t.title)
,l=t.columns.filter(e=>e!==`turned_away`||a!==`queue`)
,u=i.rows.some(t=>e.targetOf(t)!==null)
,d=l.flatMap(e=>e===`service_level`&&u?[e,Q]:[e])
,f=i.rows.filter(e=>l.some(t=>e.metrics[t])).map(t=>{let{id:n=``}=t
,r=s.includes(a)&&i.rows.length>1
;return{key:n,name:t.name?T(n,t.name):Y(a,n),href:r?`?${q({..._.value,[a]:n})}`:void 0,cells:d.map(r=>r===Q?lc(e,t):e.cell(r,t,cc(e,n),e.targetOf(t)))}})
,p=d.map(t=>t===Q?{value:null,text:``}:e.cell(t,i.total,{of:a}))
,m=[...d,as].flatMap(e=>[`-${e}`,e])
,h=t===e.tab.tables[0]?`sort`:`sort${e.tab.tables.indexOf(t)+1}`
,g=t.title===`table.time`&&[`service`,`queue`,`channel`].some(e=>e in r.filters)
,v=!e.tab.tilesFromTable&&!r.filters[a]
,y=[(a===`tag`||a===`missed_deadline`)&&k(`table.overlap`),v&&(a===`queue`||a===`agent`||a===`tag`)&&k(`table.without.${a}`)]
;return E(nc,{title:c,half:n,note:y.filter(Boolean).join(` `),controls:o.length>1&&E(rc,{label:k(`by`),value:G([a,...o],_.value.by),options:o.map(e=>[e,k(`one.${e}`)]),onChange:e=>D({by:e})}),children:f.length?E(oc,{label:c,name:k(`one.${a}`),columns:d.map(t=>t===Q?{key:t,title:k(Q)}:e.column(t)),rows:f,total:f.length>1?p:void 0,sort:{order:G(m,_.value[h]),onOrder:e=>D({[h]:e})},bars:t.bars}):E(`p`,{children:k(g?`table.noTime`:`table.empty`)})})}
function cc({data:{selection:e}},t){let n=e.group===`tag`?e.filters.tag?.split(`,`)??[]:[]
;return{[e.group]:[...new Set([...n,t])].join()}}
function lc(e,t){let n=e.targetOf(t)
;if(n===null)return{value:n,text:``};let r=j(t.service_level_ms??null,`duration`)
;return{value:n,text:k(`target.within`,{target:tr(n,`ratio`),time:r})}}
var uc={up:[`replies_in_time`,`service_level`,`csat`,`mean_score`,`survey_response_rate`,`acceptance_rate`,`bot_containment`],down:[`first_reply_time`,`asa`,`average_wait`,`longest_wait`,`abandon_rate`,`aht`,`first_response_time`,`response_time`,`resolution_time`]}
;function dc({view:e}){return E(`dl`,{class:`report-tiles`,children:e.tab.tiles.map(t=>E(tl,{view:e,metric:t},t))})}
var el=e=>e.split(/( \D+)/).map((e,t)=>t%2?E(`small`,{children:e},t):e)
;function tl({view:e,metric:t}){let{title:n,definition:r}=e.column(t)
,i=e.cell(t,e.data.total,e.totalScope)
,a=e.kind(t)
,o=t===`service_level`&&e.target!==null&&tr(e.target,a)
;return E(`div`,{class:i.heat,"data-metric":t,children:[E(`dt`,{children:E(X,{definition:r,children:n})}),E(`dd`,{class:`big`,children:E(ac,{cell:i,children:a===`duration`?E(`span`,{children:el(i.text)}):i.text})}),E(`dd`,{children:t===`backlog`?k(`backlog.oldest`,{time:e.cell(`oldest_wait`,e.data.total,{}).text}):E(nl,{metric:t,current:i.value,previous:e.data.previousTotal?.metrics[t]??null,kind:a})}),o&&E(`dd`,{children:k(i.heat?`target.below`:`target.is`,{target:o})})]})}
function nl({metric:e,current:t,previous:n,kind:r}){if(n===null||n===0&&r===`count`&&t!==0)return E(C,{children:k(`change.none`)});let{direction:i,amount:a=``,isPoints:o}=nr(t,n,r)??{}
;if(i===`same`)return E(C,{children:k(`change.same`)});let s=i&&function(e,t){return uc[t].includes(e)?`better`:uc[t===`up`?`down`:`up`].includes(e)?`worse`:void 0}(e,i)
;return E(C,{children:[i&&E(`b`,{class:s,title:s&&k(`change.${s}`),children:[E(`span`,{"aria-hidden":`true`,children:i===`up`?`↑`:`↓`}),E(`span`,{class:`unseen`,children:k(`change.${i}`)}),` `,o?k(`change.points`,{amount:a}):a,s&&E(`span`,{class:`unseen`,children:[` (`,k(`change.${s}`),`)`]})]}),` `,k(`change.from`,{value:j(n,r)})]})}
var rl=w(async()=>(await a(async()=>{let{Unanswered:e}=await import(`./parts-Unanswered.js`)
;return{Unanswered:e}},__vite__mapDeps([8,1,2,9]),import.meta.url)).Unanswered)
,il=w(async()=>(await a(async()=>{let{Comments:e}=await import(`./parts-Comments.js`)
;return{Comments:e}},__vite__mapDeps([10,1,2,11]),import.meta.url)).Comments)
,al=9e5
,ol=({total:e})=>U.columns.some(t=>e.metrics[t])
;function sl({view:e,isBusy:t}){let{data:n,tab:r}=e
,i=!r.activity.some(e=>n.total.metrics[e])
;return E(`div`,{class:`report-body`,"aria-busy":t,children:[E(ll,{data:n}),i?E(ul,{title:k(`empty.title`),text:k(n.selection.tab===`bots`?`empty.bots`:`empty.text`)}):E(cl,{view:e},n.selection.tab)]})}
function cl({view:e}){let{volume:t,trends:n,heatMap:r,tables:i,breakdowns:a}=e.tab
,o=n.length&&!t?1:0
,s=a.slice(o).filter(e=>!e.startsWith(`bot_`))
,{selection:c,total:l,backlog:u}=e.data
,d=c.tab===`satisfaction`
;return E(C,{children:[c.tab===`bots`&&E(C,{children:[E(O,{view:e,metric:`bot_results`,half:!1}),E(`p`,{class:`report-notice`,children:k(`bots.closed`,{closed:e.cell(`bot_conversations`,l,e.totalScope).text})})]}),E(dc,{view:e}),e.tab.tilesFromTable&&(c.group===`agent`||c.group===`queue`)&&E(`p`,{class:`soft small-text`,children:k(`tiles.only.${c.group}`)}),t&&E(rn,{view:e,volume:t}),n.length>0&&E(nn,{view:e}),a.slice(0,o).map(t=>E(O,{view:e,metric:t,half:!0},t)),c.tab===`overview`&&!!u?.total.waiting&&E(en,{view:e,backlog:u}),i.filter(t=>t!==U||ol(e.data)).map(t=>E(sc,{view:e,layout:t,half:d},t.title)),r&&E(tn,{view:e,metrics:r}),s.map(t=>E(O,{view:e,metric:t,half:d||s.length>1},t)),Object.keys(l.breakdowns.bot_lookups??{}).length>0&&E(C,{children:[E(O,{view:e,metric:`bot_lookups`,half:!1}),E(rl,{selection:c})]}),c.tab===`satisfaction`&&!!l.metrics.survey_answers&&E(il,{selection:c},q(K(c)))]})}
function ll({data:{selection:e,previous:t,series:n,backlog:r,now:i}}){let{range:a,zone:o}=e
,s=rr(a,o)
,c=n.as_of?Date.parse(n.as_of):null
,l=c===null?``:ir(c,o)
,u=Date.parse(n.to)
,d=c!==null&&c<u&&i-c>al
;return E(C,{children:[E(`p`,{class:`report-period soft small-text`,children:[E(`span`,{children:t?k(`period.compared`,{period:s,previous:rr(t,o)}):s}),E(`span`,{children:[l&&k(`period.asOf`,{time:l}),` `,ro(Date.parse(n.from),u,i)&&k(`period.provisional`)]})]}),n.backfilling&&E(`p`,{class:`report-notice`,children:k(`backfilling`)}),ni(n.total)&&E(`p`,{class:`report-notice`,children:k(`uncounted`)}),r?.partial&&E(`p`,{class:`report-notice`,children:k(`backlog.partial`)}),d&&E(`p`,{class:`report-notice`,children:k(`delayed`,{time:l})})]})}
function ul({title:e,text:t,children:n}){return E(`div`,{class:`report-state`,role:`status`,children:[E(`h2`,{children:e}),E(`p`,{children:t}),n]})}
var dl=`average_wait`
,eu=e=>e.includes(`longest_wait`)?[...e,dl]:e
;function tu(e){let{metrics:t}=e
;return t.longest_wait===0&&(t[dl]??null)===null?{...e,metrics:{...t,longest_wait:null}}:e}
var nu=e=>({...e,total:tu(e.total),rows:e.rows.map(tu)})
,ru=6e4
;async function iu({filters:e,group:t}){try{return await d(`GET /v1/statistics/backlog`,{query:{...e,of:t},timeoutMs:ru})}catch(e){if(e instanceof S)return null;throw e}}
async function au(e,t){let{range:n,zone:r,step:i,group:a}=e
,{tiles:o,activity:s,volume:c,trends:l,tables:u,breakdowns:f,heatMap:p,tilesFromTable:m}=W[e.tab]
,h=la(n,t,r)
,g=async(t,n)=>{let r={...K(e),...n,metrics:[...new Set(ti(eu(t)))].join()}
;return function(e,t){let n=n=>ri(e.total)||(t?ni(n):ri(n))?{...n,metrics:{...n.metrics,...Object.fromEntries(ur.map(e=>[e,null]))}}:n
;return{...e,total:n(e.total),rows:e.rows.map(n)}}(nu(await d(`GET /v1/statistics`,{query:r,timeoutMs:ru})),`from`in n)}
,_=[...o,...s,...f]
,v=[...l,...c?.bars??[],...c?.more??[],...c?.line?[c.line]:[]]
,[y,b,ee,te,ne,re]=await Promise.all([g([..._,...u.flatMap(({columns:e})=>e)],{of:a}),g([..._,...v],{step:i}),h?g([...o,...l],{...h,step:i}):null,h&&m?g(o,{...h,of:a}):null,p?g(p,{step:`weekday_hour`}):null,o.includes(`backlog`)?iu(e):null])
,x=e=>re?ii(e,re,t):e
,ie=x(y)
,[ae,oe]=m?[ie.total,te?.total]:[x(b).total,ee?.total]
;return{selection:e,now:t,previous:h,table:ie,series:b,previousSeries:ee,weekdays:ne,backlog:re,total:ae,previousTotal:oe}}
var ou=[`conversations`,`participants`,`intervals`,`chat_session_fact`]
,su={csv:`CSV`,parquet:`Parquet`}
;async function cu(e,t){let n=()=>Promise.reject(new S(0))
,r={Authorization:`Bearer ${ce.peek()?.token}`}
,i=await fetch(new URL(e,ot),{headers:r}).catch(n)
;if(!i.ok)throw new S(i.status,await i.json().catch(()=>null));let a=URL.createObjectURL(await i.blob().catch(n))
;Object.assign(document.createElement(`a`),{href:a,download:t}).click(),setTimeout(()=>URL.revokeObjectURL(a),6e4)
}
function lu({selection:t,run:n}){let{range:r,zone:a,group:o,step:s,filters:c}=t
,l=(e,t,a,o)=>E(`div`,{class:`row`,children:[E(`span`,{class:`grow`,children:e}),Object.entries(su).map(([s,c])=>{let l=`${a}?${q({...o,format:s,bom:s===`csv`?`true`:``})}`
,u=()=>cu(l,`${t}_${r.from}_${r.to}.${s}`)
;return E(i,{small:!0,"aria-label":`${e}: ${c}`,onClick:()=>n(u),children:c},s)})]},t)
,u=(e,n,r)=>l(e,`report-by-${n}`,`v1/statistics`,{...K(t),...r})
,d={from:r.from,to:r.to,zone:a,unit:c.unit}
;return E(h,{label:k(`download`),icon:ee,worded:!0,children:[E(`p`,{children:k(`download.report`)}),u(k(`download.table`,{dimension:k(`one.${o}`)}),o,{of:o}),u(k(`download.series`),s,{step:s}),e.value&&E(`p`,{children:k(`download.datasets`)}),e.value&&ou.map(e=>l(k(`download.${e}`),e,`v1/statistics/export`,{...d,dataset:e}))]})}
var $=e=>D(e,{step:!0})
,uu=[Intl.DateTimeFormat().resolvedOptions().timeZone,`UTC`,...Intl.supportedValuesOf(`timeZone`)]
;function du({selection:e,defaultZone:t}){let{tab:n,zone:r,time:a,threshold:o,filters:s}=e
,c=new Set([t,...uu,r])
;return E(`div`,{class:`report-filters`,role:`group`,"aria-label":k(`filters`),children:[E(ed,{selection:e}),W[n].filters.map(e=>E(td,{dimension:e,filters:s},e)),Object.keys(s).length>0&&E(i,{small:!0,bare:!0,onClick:()=>$(Object.fromEntries(io.map(e=>[e,``]))),children:k(`filters.clear`)}),E(`span`,{class:`grow`}),ns(n)&&(n===`queues`||o)&&E(Z,{label:k(`threshold`),value:o,isActive:o!==``,options:[[``,k(`threshold.configured`)],...ts.map(e=>[e,k(`threshold.within`,{time:j(e*1e3,`duration`)})])],onChange:e=>$({service_level:e})}),E(Z,{label:k(`zone`),value:r,options:[...c].map(e=>[e,e.replaceAll(`_`,` `)]),onChange:e=>$({zone:e})}),E(rc,{label:k(`time`),value:a,options:[[`clock`,k(`time.clock`)],[`business`,k(`time.business`)]],onChange:e=>$({time:e})})]})}
function ed({selection:{preset:e,range:t}}){let n={range:``,from:t.from,to:t.to}
,r=e=>E(`input`,{type:`date`,class:`field`,"aria-label":k(`range.${e}`),value:t[e],onChange:({currentTarget:{value:t}})=>oi(t)&&D({...n,[e]:t})})
;return E(C,{children:[E(Z,{label:k(`range`),value:e,options:[...aa,`custom`].map(e=>[e,k(`range.${e}`)]),onChange:e=>$(e===`custom`?n:{range:e,from:``,to:``,step:``})}),e===`custom`&&[r(`from`),r(`to`)]]})}
function td({dimension:t,filters:n}){let r=n[t]??``
,i=t===`agent`&&!e.value?[]:tc(t,n.unit)
;if(t===`agent`&&e.value&&l.value){let e=i.map(e=>({value:e,label:Y(t,e),hint:e}))
;return E(ue,{label:k(`one.agent`),choices:e,chosen:Y(t,r),unit:n.unit,onChange:e=>$({agent:e})})}if(!r&&i.length<(t===`tag`?1:2))return null;let a=[...new Set([...i,r])].flatMap(e=>e?[[e,Y(t,e)]]:[])
;return a.sort(([,e],[,t])=>e.localeCompare(t)),E(Z,{label:k(`one.${t}`),value:r,isActive:r!==``,options:[[``,k(`all.${t}`)],...a],onChange:e=>$({[t]:e})})}
var nd={count:`count`,milliseconds:`duration`,ratio:`ratio`,number:`decimal`}
,rd={abandon_rate:`abandoned`,transfer_rate:`transfers`}
,id=class{constructor(e,t){this.data=e,this.tab=W[e.selection.tab],this.metrics=new Map([...t.metrics,...t.breakdowns].map(e=>[e.name,e])),this.target=at(e.table.rows.map(e=>this.targetOf(e))),this.totalScope=this.tab.tilesFromTable?{of:e.selection.group}:{}
}
targetOf({service_level_target:e}){return e===void 0||this.data.selection.threshold?null:e/100}
kind(e){return ei(e)?e===`backlog`?`count`:`duration`:nd[this.metrics.get(e)?.unit??`number`]}
column(e){let t=ei(e)?k(`defined.${e}`):cn(e)||this.metrics.get(e)?.definition
;return{key:e,title:k(`metric.${e}`),definition:t}}
cell(e,t,n,r=this.target){let i=t?.metrics[e]??null
;return e===`oldest_wait`&&i!==null?{value:i,text:tt(i/1e3)}:{...this.linked(e,i,n),heat:e===`service_level`?ie(i,r):``}}
linked(e,t,n){let r=this.kind(e)
,i=rd[e]
,a=t!==null&&(t>0||r!==`count`&&!i)
,o=k(`metric.${e}`)
,s={metric:i??e,label:o,...K(this.data.selection),...n}
,c=a&&this.metrics.get(e)?.drill_down
;return{value:t,text:j(t,r),href:c?`${te({view:`all`})}&${q(s)}`:void 0}}
part(e,t,n){let r=`${k(`metric.${e}`)}: ${n}`
;return this.linked(e,this.data.total.breakdowns[e]?.[t]??0,{...this.totalScope,part:t,label:r})}
}
,ad=6e4
,od=1e4
,sd=31
;function cd(){let e=ce.value
;return e?E(ld,{who:e},e.agent):E(nt,{})}
function ld({who:e}){let t=f(()=>new p(e,{store:new ae(`sessionStorage`,`holdfast.reports.`),onFrame:()=>{},onConnect:()=>void m()}),[])
;rt(()=>(t.start(),()=>t.stop()),[]);
let n=b(!1)
,r=oe(()=>dd(n,d(`GET /v1/statistics/metrics`,{})),``)
;return E(ne,{page:`reports`,socket:t,children:E(`main`,{class:`reports`,onClick:ud,children:r.data.value?E(tf,{catalog:r.data.value}):E(C,{children:[E(`h1`,{children:k(`title`)}),r.problem.value?E(af,{problem:r.problem.value}):E(nf,{isRetrying:n.value})]})})})}
function ud(e){let t=e.target.closest(`a`)?.getAttribute(`href`)
;if(!t?.startsWith(`?`)||e.ctrlKey||e.metaKey||e.shiftKey)return;e.preventDefault();
let n=Object.keys(_.value).map(e=>[e,``])
;D(Object.fromEntries([...n,...new URLSearchParams(t)]),{step:!0})
}
async function dd(e,t){try{let n=await t
;return e.value=!1,n}catch(t){throw e.value=t instanceof S&&t.retryable,t}}
function ef(e){let t=b(!1)
,[n,r]=se(0)
,{data:i,problem:a}=oe(async()=>e.error?null:dd(t,au(e,x.now())),JSON.stringify(e),n)
,o=re(null)
;return(i.value||a.value)&&(o.current=i.value),rt(()=>{let{series:n,now:a=0}=i.value??{}
,o=n&&Date.parse(n.to)>a-864e5
,s=R(e.range.from,e.range.to)<=sd
;if(!n?.backfilling&&!(o&&s))return;let c=setInterval(()=>document.hidden||t.peek()||r(e=>e+1),n?.backfilling&&s?od:ad)
;return()=>clearInterval(c)},[i.value]),{loaded:o.current,isBusy:!i.value,problem:a.value,isRetrying:t.value}}
function tf({catalog:t}){let n=is(_.value,{zone:t.zone,now:x.now(),isSupervisor:e.value})
,{loaded:r,isBusy:i,problem:a,isRetrying:o}=ef(n)
,s=st(rf)
,c=()=>n.error?E(ul,{title:k(`error.title`),text:k(`error.${n.error}`,{count:B})}):a?E(af,{problem:a}):r?E(sl,{view:new id(r,t),isBusy:i}):E(nf,{isRetrying:o})
,l=[r&&o&&k(`retrying`),s.error.value&&k(`download.failed`,{reason:s.error.value})]
;return E(C,{children:[E(`header`,{children:[E(`h1`,{children:k(`title`)}),E(`nav`,{class:`report-tabs`,"aria-label":k(`title`),children:es(e.value).map(t=>E(`a`,{href:`?${q({..._.value,tab:t})}`,"aria-current":t===n.tab?`page`:void 0,children:k(t===`agents`&&!e.value?`tab.own`:`tab.${t}`)},t))}),E(`span`,{class:`soft`,role:`status`,children:s.busy.value&&k(`download.busy`)}),t.sample&&E(`span`,{class:`chip`,children:k(`sample`)}),!n.error&&E(lu,{selection:n,run:s.run})]}),E(du,{selection:n,defaultZone:t.zone}),l.some(Boolean)&&E(`p`,{class:`report-notice`,role:`alert`,children:l.filter(Boolean).join(` `)}),c()]})}
function nf({isRetrying:e}){return E(`p`,{class:`report-state`,role:`status`,children:k(e?`retrying`:`loading`)})}
function rf(e){return e.status===403?k(`error.forbidden`):e.code===`malformed_query`?k(`error.query`,{detail:ut(e.detail??``)}):le(e)}
function af({problem:e}){return e.code===`level_too_low`?E(ul,{title:k(`level.title`),text:k(`level.text`)}):E(ul,{title:k(`error.title`),text:rf(e.details),children:location.search&&E(`a`,{href:`?`,children:k(`error.reset`)})})}
export{j as C,cr as S,k as T,or as _,X as a,tr as b,us as c,G as d,q as f,ra as g,eo as h,nc as i,ss as l,ro as m,oc as n,ds as o,ts as p,Z as r,ls as s,cd as t,K as u,ir as v,lr as w,sr as x,ar as y};