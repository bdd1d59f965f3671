const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./charts-Backlog.js`,`./shared.js`,`./shared.css`,`./Chart.js`,`./scales.js`,`./charts-Breakdown.js`,`./charts-HeatMap.js`,`./charts-Trends.js`,`./parts-Unanswered.js`,`./Unanswered.css`,`./parts-Comments.js`,`./Comments.css`]))=>i.map(i=>d[i])
;import{$ as c,$r as l,A,An as ee,B as i,Br as a,D as o,En as s,Fn as e,Fr as t,Ft as u,H,It as f,J,Kn as m,Kr as n,Lr as g,Mn as r,Pr as _,Qr as te,Rn as ne,Tn as re,U as ie,Vn as ae,Xr as oe,Zr as v,_r as T,a as se,at as ce,b,br as le,dr,ei,gn as et,i as tt,it,k as rt,kn as nt,lr,o as st,ot,p as ct,qn as lt,qr as ut,sr,ti as x,tt as S,ur,vr as tn,vt as C,wn as nn,xn as rn,xr as w,y,yn as E}from"./shared.js";var an=S(async()=>(await _(async()=>{let{Backlog:e}=await import(`./charts-Backlog.js`)
;return{Backlog:e}},__vite__mapDeps([0,1,2,3,4]),import.meta.url)).Backlog)
,D=S(async()=>(await _(async()=>{let{Breakdown:e}=await import(`./charts-Breakdown.js`)
;return{Breakdown:e}},__vite__mapDeps([5,3,1,2,4]),import.meta.url)).Breakdown)
,on=S(async()=>(await _(async()=>{let{HeatMap:e}=await import(`./charts-HeatMap.js`)
;return{HeatMap:e}},__vite__mapDeps([6,1,2,4]),import.meta.url)).HeatMap)
,sn=S(async()=>(await _(async()=>{let{Trend:e}=await import(`./charts-Trends.js`)
;return{Trend:e}},__vite__mapDeps([7,1,2,3,4]),import.meta.url)).Trend)
,cn=S(async()=>(await _(async()=>{let{Volume:e}=await import(`./charts-Trends.js`)
;return{Volume:e}},__vite__mapDeps([7,1,2,3,4]),import.meta.url)).Volume)
,ln={title:`Reports`,sample:`Sample data`,"tab.overview":`Overview`,"tab.queues":`Teams`,"tab.agents":`Agents`,"tab.own":`My figures`,"tab.bots":`Bots`,"tab.channels":`Channels`,"tab.satisfaction":`Satisfaction`,"tab.tags":`Tags`,filters:`Filters`,"filters.clear":`Clear filters`,range:`Period`,"range.today":`Today`,"range.yesterday":`Yesterday`,"range.7d":`Last 7 days`,"range.30d":`Last 30 days`,"range.90d":`Last 90 days`,"range.week":`This week`,"range.last_week":`Last week`,"range.month":`This month`,"range.last_month":`Last month`,"range.year":`This year`,"range.custom":`Custom period`,"range.from":`First day`,"range.to":`Last day`,zone:`Time zone`,time:`Time basis`,"time.clock":`Clock time`,"time.business":`Business hours`,step:`Interval`,"step.15m":`By 15 minutes`,"step.hour":`By hour`,"step.day":`By day`,"step.week":`By week`,"step.month":`By month`,threshold:`Service level threshold`,"threshold.configured":`Configured threshold`,"threshold.within":`Answered within {time}`,by:`Group by`,"one.unit":`Unit`,"one.service":`Service`,"one.queue":`Team`,"one.channel":`Channel`,"one.agent":`Agent`,"one.bot":`Bot`,"one.tag":`Tag`,"one.missed_deadline":`Missed deadline`,"all.unit":`All units`,"all.service":`All services`,"all.queue":`All teams`,"all.channel":`All channels`,"all.agent":`All agents`,"all.bot":`All bots`,"all.tag":`All tags`,"all.missed_deadline":`All deadlines`,"name.web":`Web chat`,"name.none":`None`,"name.other":`Other`,"name.first":`First reply`,"name.next":`Next reply`,"name.idle":`Inactivity`,"name.no_answer":`Missed offers`,"name.external_work":`Work in another system`,"period.compared":`{period}, compared with {previous}.`,"period.asOf":`Data as of {time}.`,"period.provisional":`The last 15 minutes are provisional.`,"change.up":`up`,"change.down":`down`,"change.better":`better`,"change.worse":`worse`,"change.same":`No change`,"change.points":`{amount} pts`,"change.from":`from {value}`,"change.none":`No earlier figure`,target:`Target`,"target.is":`Target {target}`,"target.within":`{target} in {time}`,"target.below":`Below the {target} target`,"target.missed":`below target`,"chart.table":`Table`,"chart.image":`Chart: {title}. The Table button shows its figures.`,"chart.provisional":`provisional`,"chart.metric":`Metric of the trend`,"chart.trend":`Trend`,"chart.previous":`Previous period`,"chart.volume":`Queue volume`,"chart.bots":`Bot outcomes`,"chart.time":`Agent time`,"chart.cumulative":`Cumulative share`,"comments.title":`Survey comments`,"comments.score":`Score {score}`,"comments.loading":`Loading comments…`,"comments.none":`No comments in these ratings.`,"comments.read":{one:`From the newest rating`,other:`From the newest {count} ratings`},"comments.more":`Read older ratings`,"heat.title":`By weekday and hour`,"heat.metric":`Metric of the heat map`,"heat.day":`Day`,"heat.peak":`Highest: {value}, {day} {hour}`,"heat.low":`Lowest: {value}, {day} {hour}`,"part.wait_histogram":`Wait`,"part.dispositions":`Outcome`,"part.survey_scores":`Score`,"part.action_outcomes":`Outcome`,"name.action.ok":`Done`,"name.action.refused":`Failed or rejected`,"name.action.declined":`Declined`,"name.action.expired":`Expired`,"name.action.unknown":`Unclear, passed to a person`,"part.bot_lookups":`Outcome`,"name.lookup.offered":`Articles offered`,"name.lookup.answered":`Answer generated`,"name.lookup.fallback":`Model failed, articles offered`,"name.lookup.helpful":`Helped`,"name.lookup.not_found":`Nothing found`,"name.lookup.declined":`Model declined`,"name.lookup.rejected":`Did not help`,"unanswered.title":`Unanswered questions`,"unanswered.note":`The latest 200, filtered only by unit, service and channel`,"unanswered.none":`There are none in this period.`,"unanswered.near":`Nearest article: {title}`,"unanswered.far":`No similar article`,"unanswered.open":`Open the conversation`,"unanswered.improve":`Add to this article`,"unanswered.write":`Write an article`,"unanswered.download":`Download questions`,"bots.all":`Includes conversations that are still open.`,"bots.closed":`Containment and handovers below cover closed conversations only ({closed}). Handovers that are still open are missing, so containment is too high until they close.`,"name.result.solved":`Solved`,"name.result.agent":`Handed over by the bot`,"name.result.handed_over":`Handed over after silence`,"part.bot_results":`Result`,"part.not_ready_reasons":`Reason`,"table.total":`Total`,"table.more":`Show more ({count} remaining)`,"table.count":`Count`,"table.duration":`Time`,"table.share":`Share`,"table.noDispositions":`An outcome counts as Other unless its service lists it. An admin can add the codes in the console, in the service’s Outcomes setting.`,"table.empty":`Nothing was recorded in this period.`,"table.queues":`Team performance`,"table.agents":`Agent performance`,"table.time":`Time by state`,"table.bots":`Bot performance`,"table.channels":`Channel performance`,"table.satisfaction":`Satisfaction in detail`,"table.tags":`Conversations`,"table.overlap":`A conversation counts in every row that applies, so rows can add up to more than the total.`,"table.remainder.queue":`No team`,"table.remainder.agent":`Unassigned or bot`,"table.without.tag":`Conversations without a tag count in the tiles, but not in this table.`,"table.tagged":`Tagged conversations`,"table.noTime":`Agent time belongs to no service, team or channel. Clear those filters to see it.`,download:`Download`,"download.report":`This report`,"download.table":`{dimension} table`,"download.series":`Over time`,"download.metrics":`All metrics, for analysis tools`,"download.by":`Per {dimension}`,"download.datasets":`Raw data for this period and unit`,"download.conversations":`Conversations`,"download.participants":`Participants`,"download.intervals":`Quarter-hour intervals`,"download.chat_session_fact":`Info Mart chat sessions`,"download.busy":`Preparing the file…`,"download.failed":`The download failed. {reason}`,loading:`Loading the report…`,retrying:`The server cannot provide the report right now. This page keeps trying.`,backfilling:`Earlier conversations are still being added, newest first, so figures may be too low. This page refreshes automatically.`,delayed:`Figures are delayed: nothing after {time} is included. If this continues, tell your administrator.`,"empty.title":`No activity in this period`,"empty.text":`Choose a longer period or fewer filters. New conversations appear within a few minutes.`,"empty.bots":`No customer wrote to a bot. Choose a longer period or fewer filters.`,"error.title":`This report cannot be shown`,"error.reset":`Open the default report`,"error.dates":`The link has an invalid date. Choose a period above.`,"error.reversed":`The last day is before the first day. Change one of the dates.`,"error.long":`A report covers at most {count} days. Choose a shorter period.`,"error.zone":`The link has an unknown time zone. Choose a time zone above.`,"error.forbidden":`You do not have access to these figures. Supervisors see their units, and agents see their own work.`,"error.query":`Choose a shorter period or fewer filters. The server reported: {detail}`,uncounted:`Received, Resolved and First reply omit conversations that were counted before version 0.6.0. To add those that were not erased, an administrator runs “holdfast statistics rebuild”.`,"chart.received":`Received and resolved`,"table.chats":`Live chats`,"table.traffic":`Messages and queues`,"backlog.ages":`Backlog by age`,"backlog.places":`Where customers wait`,"backlog.now":`Now, whatever the period`,"backlog.place":`List`,"backlog.queued":`In a queue`,"backlog.inbox":`In the inbox`,"backlog.snoozed":`Snoozed`,"backlog.follow_up":`Follow-up`,"backlog.oldest":`Oldest wait: {time}`,"backlog.partial":`The backlog is incomplete, because a list is too long to count or a node does not respond.`,"defined.backlog":`Customers who wait for an answer now: in a queue, in the inbox, snoozed or as a follow-up.`,"defined.oldest_wait":`The longest wait in the backlog, in clock time.`,"metric.received":`Received`,"metric.resolved":`Resolved`,"metric.first_reply_time":`First reply`,"metric.backlog":`Backlog now`,"metric.oldest_wait":`Oldest wait`,"table.inbox":`Inbox`,"metric.inbox_replies":`Replies`,"metric.replies_in_time":`Replies in time`,"metric.inbox_late":`Missed targets`,"metric.inbox_reply_time":`Reply time`,"metric.started":`Conversations`,"metric.closed":`Closed`,"metric.follow_ups":`Needed follow-up`,"metric.turned_away":`Turned away`,"metric.offered":`Offered`,"metric.answered":`Answered`,"metric.abandoned":`Abandoned`,"metric.timed_out":`Timed out`,"metric.flow_out":`Flow-out`,"metric.service_level":`Service level`,"metric.abandon_rate":`Abandon rate`,"metric.asa":`Speed of answer`,"metric.average_wait":`Average wait`,"metric.longest_wait":`Longest wait`,"metric.time_to_abandon":`Time to abandon`,"metric.first_response_time":`First response`,"metric.agent_first_response_time":`Response after accepting`,"metric.response_time":`Response time`,"metric.resolution_time":`Resolution time`,"metric.missed_deadlines":`Missed deadlines`,"metric.handled":`Handled`,"metric.aht":`Handle time`,"metric.wrap_up_time":`Wrap-up`,"metric.offers_missed":`Offers missed`,"metric.acceptance_rate":`Acceptance rate`,"metric.transfer_rate":`Transfer rate`,"metric.signed_in_time":`Signed in`,"metric.busy_time":`Busy`,"metric.available_time":`Available`,"metric.not_ready_time":`Unavailable`,"metric.occupancy":`Occupancy`,"metric.concurrency":`Concurrency`,"metric.capacity_utilization":`Capacity used`,"metric.bot_conversations":`Bot conversations`,"metric.bot_contained":`Contained`,"metric.bot_handovers":`Handed over`,"metric.bot_containment":`Containment`,"metric.bot_messages":`Bot messages`,"metric.customer_messages":`Customer messages`,"metric.agent_messages":`Agent messages`,"metric.csat":`Satisfaction`,"metric.mean_score":`Mean score`,"metric.survey_answers":`Ratings`,"metric.survey_satisfied":`Satisfied`,"metric.survey_response_rate":`Response rate`,"metric.wait_histogram":`Wait before answer`,"metric.dispositions":`Outcomes`,"metric.survey_scores":`Scores`,"metric.action_outcomes":`Actions by outcome`,"metric.bot_lookups":`Article lookups`,"metric.bot_results":`Bot results`,"metric.not_ready_reasons":`Unavailable by reason`}
,O=t(ln,{de:()=>_(()=>import(`./reports-de.js`),[],import.meta.url)})
,un=e=>e in ln
,dn=Object.keys(ln).flatMap(e=>e.match(/^metric\.(.*)/)?.[1]??[])
,er=t(Object.fromEntries(dn.map(e=>[e,``])),{de:()=>_(()=>import(`./reports-definitions-de.js`),[],import.meta.url)})
,tr=6e4
,k=36e5
,nr=new Map
;function rr(e,t){let n=`${g.value} ${JSON.stringify(t)}`
;return nr.has(n)||nr.set(n,new e(g.value,t)),nr.get(n)}
var h=(e,t,n={})=>rr(Intl.NumberFormat,{minimumFractionDigits:t,maximumFractionDigits:t,...n}).format(e)
;function j(e,t){return e===null?`–`:t===`duration`?J(e/1e3):t===`ratio`?h(e,1,{style:`percent`}):h(e,t===`count`?0:2)}
function ir(e,t){if(t===`ratio`)return h(e,0,{style:`percent`});if(t===`duration`&&e>=tr){let[t,n]=e>=k?[`hours`,k]:[`minutes`,tr]
;return le(`wait.${t}`,{count:h(e/n,0,{maximumFractionDigits:+(e<10*n)})})}return t===`duration`?j(e,t):h(e,0,e<1e4?{}:{notation:`compact`})}
var M=(e,t)=>rr(Intl.DateTimeFormat,{timeZone:e,...t})
,N={day:`numeric`,month:`short`}
;function ar({from:e,to:t},n){return(e.includes(`T`)?M(n,{...N,...w}):M(`UTC`,{...N,year:`numeric`})).formatRange(new Date(e),new Date(t))}
var or=(e,t)=>M(t,{...N,...w}).format(e)
;function dt(e,t,n,r){if(n===`month`)return M(r,{month:`long`,year:`numeric`}).format(e);if(n===`week`)return M(r,N).formatRange(e,t-1);let i=n===`day`?{}:{...w,timeZoneName:`shortOffset`}
;return M(r,{weekday:`short`,...N,...i}).format(e)}
var cr=e=>M(`UTC`,w).format(e*k)
;function at(e){let t=M(`UTC`,{hour:`numeric`})
;return t.resolvedOptions().hour12?t.format(e*k):String(e).padStart(2,`0`)}
function en(e,t,n,r){if(t===`month`)return M(n,{month:`short`,year:`numeric`}).format(e);let i=t===`hour`||t===`15m`?M(n,w).format(e):``
;return i&&(r||i!==cr(0))?i:M(n,N).format(e)}
var ue=e=>M(`UTC`,{weekday:`short`}).format(Date.UTC(2024,0,e))
,de=[`received`,`resolved`,`first_reply_time`]
,ti=[`started`,`closed`,`classified`]
,ni=e=>e===`backlog`||e===`oldest_wait`
,ri=e=>[...e,...e.some(e=>de.includes(e))?ti:[]].filter(e=>!ni(e))
;function ii({metrics:e}){let t=e.classified
;return t!=null&&t<(e.started??0)+(e.closed??0)}
var ai=e=>ii(e)&&!e.metrics.classified
,oi=e=>e===`agent`||e===`queue`
,si=(e,t,{rows:n})=>Math.max(0,(t.metrics[e]??0)-n.reduce((t,n)=>t+(n.metrics[e]??0),0))
,ci=6e4
,P=864e5
,F=e=>new Date(`${e}T00:00:00Z`)
,I=e=>new Date(e).toISOString().slice(0,10)
,li=e=>/^[12]\d{3}-\d\d-\d\d$/.test(e)&&!Number.isNaN(+F(e))&&I(+F(e))===e
,L=(e,t)=>I(+F(e)+t*P)
,R=(e,t)=>(+F(t)-F(e))/P+1
,ui=e=>L(e,-((F(e).getUTCDay()+6)%7))
;function z(e,t=0){let n=F(e)
;return I(Date.UTC(n.getUTCFullYear(),n.getUTCMonth()+t,1))}
var di=e=>L(z(e,1),-1)
,ea=new Map
;function ta(e){let t=`numeric`
,n={year:t,month:t,day:t,hour:t,minute:t}
,r=ea.get(e)??new Intl.DateTimeFormat(`en-US`,{timeZone:e,hourCycle:`h23`,...n})
;return ea.set(e,r),r}
function na(e){try{return ta(e),/^[a-z]/i.test(e)}catch{return!1}}
function ra(e,t){let n=ta(t).formatToParts(e)
,r=e=>Number(n.find(({type:t})=>t===e)?.value)
;return Date.UTC(r(`year`),r(`month`)-1,r(`day`),r(`hour`),r(`minute`))}
function ia(e,t){let n=ra(e,t)
;return{date:I(n),minutes:n%P/ci}}
function aa(e,t,n){let r=+F(e)+t*ci
,i=e=>r-(ra(e,n)-e)
,a=i(r-P)
;return[a,i(r+P)].find(e=>ra(e,n)===r)??a}
var oa=e=>`${new Date(e).toISOString().slice(0,19)}Z`
,B=1100
,V=e=>t=>({from:L(t,1-e),to:t,back:{days:e}})
,sa={today:V(1),yesterday:e=>V(1)(L(e,-1)),"7d":V(7),"30d":V(30),"90d":V(90),week:e=>({from:ui(e),to:e,back:{days:7}}),last_week:e=>V(7)(L(ui(e),-1)),month:e=>({from:z(e),to:e,back:{months:1}}),last_month:e=>ua(z(e,-1),L(z(e),-1)),year:e=>({from:`${e.slice(0,4)}-01-01`,to:e,back:{months:12}})}
,ca=Object.keys(sa)
,la=(e,t)=>sa[e](t)
;function ua(e,t){let n=R(e,t)
;return{from:e,to:t,back:e===z(e)&&t===di(t)?{months:Math.round(n/30.44)}:{days:n}}}
function da(e,t){return`days`in t?L(e,-t.days):L(z(e,-t.months),Number(e.slice(8))-1)}
function eo({from:e,to:t,back:n},r,i){let{date:a,minutes:o}=ia(r,i)
;if(a<e)return null;let s={from:da(e,n),to:L(e,-1)}
,c=da(a,n)
;if(a>t||c>s.to)return s;let l=aa(c,Math.max(15,Math.round(o/15)*15),i)
;return{from:oa(aa(s.from,0,i)),to:oa(l)}}
var to=[`15m`,`hour`,`day`,`week`,`month`]
,no={"15m":[1,0,2],hour:[1,2,14],day:[2,92,366],week:[8,366,B],month:[32,B,B]}
;function ro({from:e,to:t}){let n=R(e,t)
;return to.filter(e=>n>=no[e][0]&&n<=no[e][2])}
var io=({from:e,to:t})=>to.find(n=>R(e,t)<=no[n][1])??`month`
,ao=9e5
,oo=(e,t,n)=>e<=n&&t>n-ao
,so=[`unit`,`service`,`queue`,`channel`,`agent`,`bot`,`tag`,`missed_deadline`]
,d=[`unit`,`service`,`queue`,`channel`]
,U=[`received`,`resolved`,`first_reply_time`,`replies_in_time`,`backlog`,`csat`]
,co=[`received`,`resolved`,`first_reply_time`,`replies_in_time`,`backlog`,`oldest_wait`,`csat`]
,lo=[`first_reply_time`,`replies_in_time`,`csat`,`received`,`resolved`]
,uo={title:`chart.received`,bars:[`received`],line:`resolved`}
,es={title:`table.channels`,columns:co,bars:!0}
,W={title:`table.inbox`,columns:[`inbox_replies`,`replies_in_time`,`inbox_late`,`inbox_reply_time`]}
,ts={overview:{filters:d,groups:[`channel`],activity:[`started`,`closed`,`received`,`offered`,`inbox_replies`,`inbox_late`,`backlog`],tiles:U,volume:uo,trends:lo,heatMap:[`received`,`first_reply_time`],tables:[es],breakdowns:[`action_outcomes`]},queues:{filters:d,groups:[`queue`,`service`,`unit`],activity:[`received`,`backlog`,`offered`,`answered`,`abandoned`,`turned_away`,`handled`,`inbox_replies`,`inbox_late`],tiles:[...U,`offered`,`answered`,`service_level`,`asa`,`longest_wait`,`abandon_rate`],volume:{title:`chart.volume`,bars:[`answered`,`timed_out`,`abandoned`],line:`received`,more:[`offered`]},trends:[`service_level`,`offered`,`asa`,`longest_wait`,`abandon_rate`,`time_to_abandon`,`first_response_time`,`received`],heatMap:[`received`,`offered`,`service_level`,`asa`,`abandoned`],tables:[{title:`table.queues`,columns:[`received`,`resolved`,`backlog`,`offered`,`answered`,`abandoned`,`timed_out`,`flow_out`,`turned_away`,`follow_ups`,`service_level`,`asa`,`longest_wait`,`abandon_rate`,`first_response_time`,`aht`,`missed_deadlines`]},W],breakdowns:[`wait_histogram`]},agents:{filters:[...d,`agent`],groups:[`agent`],activity:[`received`,`handled`,`signed_in_time`,`inbox_replies`,`inbox_late`,`backlog`],tiles:U,volume:{title:`chart.time`,bars:[`busy_time`,`available_time`,`not_ready_time`]},trends:[`resolved`,`first_reply_time`,`handled`,`aht`,`wrap_up_time`,`response_time`,`acceptance_rate`,`occupancy`],tables:[{title:`table.agents`,columns:[...co,`survey_answers`],bars:!0},{title:`table.chats`,columns:[`handled`,`aht`,`wrap_up_time`,`agent_first_response_time`,`response_time`,`acceptance_rate`,`offers_missed`,`transfer_rate`,`missed_deadlines`]},{title:`table.time`,columns:[`signed_in_time`,`busy_time`,`available_time`,`not_ready_time`,`occupancy`,`concurrency`,`capacity_utilization`]},W],breakdowns:[`not_ready_reasons`,`dispositions`]},bots:{filters:[`unit`,`service`,`channel`,`bot`],groups:[`bot`],tilesFromTable:!0,activity:[`bot_conversations`,`bot_messages`],tiles:[`bot_conversations`,`bot_containment`,`bot_contained`,`bot_handovers`,`bot_messages`,`csat`],volume:{title:`chart.bots`,bars:[`bot_contained`,`bot_handovers`]},trends:[`bot_containment`,`bot_conversations`],tables:[{title:`table.bots`,columns:[`bot_conversations`,`bot_contained`,`bot_handovers`,`bot_containment`,`bot_messages`,`csat`,`survey_answers`]}],breakdowns:[`bot_results`,`survey_scores`,`bot_lookups`]},channels:{filters:d,groups:[`channel`],activity:[`started`,`closed`,`offered`,`customer_messages`,`inbox_replies`,`inbox_late`,`backlog`],tiles:U,volume:uo,trends:[...lo,`first_response_time`,`response_time`,`resolution_time`,`service_level`],tables:[es,{title:`table.traffic`,columns:[`started`,`customer_messages`,`agent_messages`,`service_level`,`first_response_time`,`response_time`,`resolution_time`]},W],breakdowns:[]},satisfaction:{filters:[...d,`agent`,`tag`],groups:[`queue`,`agent`,`channel`,`service`],activity:[`closed`],tiles:[`csat`,`mean_score`,`survey_answers`,`survey_satisfied`,`survey_response_rate`,`closed`],trends:[`csat`,`mean_score`,`survey_response_rate`],tables:[{title:`table.satisfaction`,columns:[`csat`,`mean_score`,`survey_answers`,`survey_response_rate`],bars:!0}],breakdowns:[`survey_scores`,`dispositions`]},tags:{filters:[...d,`tag`,`missed_deadline`],groups:[`tag`,`missed_deadline`],activity:[`started`,`closed`],tiles:[`received`,`closed`,`response_time`,`aht`,`resolution_time`,`csat`],trends:[],tables:[{title:`table.tags`,columns:[`received`,`closed`,`first_reply_time`,`average_wait`,`first_response_time`,`response_time`,`aht`,`resolution_time`,`csat`,`survey_answers`],bars:!0}],breakdowns:[`dispositions`]}}
,G=ts
,ns=e=>e?Object.keys(ts):[`agents`,`satisfaction`]
,rs=[`5`,`10`,`15`,`20`,`30`,`45`,`60`,`90`,`120`,`180`,`300`,`600`]
,K=(e,t)=>e.find(e=>e===t)??e[0]
,is=e=>G[e].tiles.includes(`service_level`)
;function as({from:e,to:t}){return!li(e)||!li(t)?`dates`:t<e?`reversed`:R(e,t)>1100?`long`:null}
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
;return un(t)?O(t):T(e)}
var ls=[`none`,`other`,`no_answer`,`external_work`]
,us=e=>ls.includes(e)?Y(e):T(e)
,ds=e=>un(`name.result.${e}`)?Y(`result.${e}`):us(e)
,ec=e=>Y(`lookup.${e}`)
,tc=e=>Y(`action.${e}`)
,nc={unit:e=>T(e,s.value?.units.find(({unit:t})=>t===e)?.title),service:e,queue:r,channel:e=>e===`web`&&!nn(e)?Y(e):re(e),agent:rn,bot:e=>T(e,rn(e)),tag:ne,missed_deadline:Y}
,rc=(e,t)=>nc[e](t)
;function ic({definition:e,onClick:t,children:n}){let r=te()
,[i,a]=l(!1)
,o=()=>a(!0)
,s=()=>a(!1)
,c=rt({isOpen:i,side:`above`,gap:0})
;return v(()=>{if(!i)return;let e=new AbortController
;return addEventListener(`keydown`,({key:e})=>e===`Escape`&&s(),{signal:e.signal}),addEventListener(`scroll`,c.place,{signal:e.signal,capture:!0}),()=>e.abort()},[i]),!e&&!t?E(x,{children:n}):E(`span`,{onPointerEnter:o,onPointerLeave:s,children:[E(`button`,{ref:c.anchor,type:`button`,class:`term ${t?`sorts`:``}`,"aria-describedby":e&&r,onFocus:o,onBlur:s,onClick:t??o,children:n}),e&&E(`span`,{ref:c.box,id:r,role:`tooltip`,popover:`manual`,children:e})]})}
function ac({title:e,definition:t,note:n,controls:r,half:i,children:a}){let o=te()
;return E(`section`,{class:`report-card ${i?`half`:``}`,"aria-labelledby":o,children:[E(`header`,{children:[E(`h2`,{id:o,children:E(ic,{definition:t,children:e})}),E(`p`,{class:`grow soft small-text`,children:n}),r]}),a]})}
function X({label:e,value:t,options:n,onChange:r,isActive:i}){return E(`select`,{class:`field ${i?`active`:``}`,"aria-label":e,title:e,value:t,onChange:({currentTarget:e})=>r(e.value),children:n.map(([e,t])=>E(`option`,{value:e,children:t},e))})}
function oc({label:e,value:t,options:n,onChange:r}){let i=te()
;return E(`fieldset`,{class:`switch`,"aria-label":e,children:n.map(([e,n])=>E(`label`,{children:[E(`input`,{type:`radio`,name:i,checked:e===t,onChange:()=>r(e)}),n]},e))})}
var Z=n([])
;function sc(e){let t=oe(e)
;return t.current=e,ei(()=>(Z.value=[...Z.value,t],()=>{Z.value=Z.value.filter(e=>e!==t)
}),[e.title,e.file]),null}
var cc=100
;function lc({cell:{text:e,href:t,heat:n},children:r=e}){return E(t?`a`:`span`,{class:`value ${n??``}`,href:t,children:[n&&E(et,{size:`small`}),r,n&&E(`span`,{class:`unseen`,children:[`, `,O(`target.missed`)]})]})}
function uc({label:e,name:t,columns:n,rows:r,total:i,sort:a,download:o}){let s=(e,t)=>[e,...t.map(({text:e})=>e)]
,c=()=>[[t,...n.map(({title:e})=>e)],...(a?ss(r,n,a.order):r).map(e=>s(e.name,e.cells)),...i?[s(O(`table.total`),i)]:[]]
;return E(sc,{title:e,file:e.toLowerCase().replaceAll(` `,`-`),...o,texts:c})}
function dc(e){let{label:t,name:n,columns:r,rows:i,total:a,sort:o,bars:s}=e
,[c,H]=l(cc)
,f=o?ss(i,r,o.order):i
,J=i.reduce((e,{cells:t})=>Math.max(e,t[0]?.value??0),1)
,m=e=>e.map((e,t)=>E(`td`,{"data-metric":r[t]?.key,children:E(lc,{cell:e})},t))
,A=({key:e,title:t,definition:n})=>{let r=o?.order===e?`ascending`:o?.order===`-${e}`?`descending`:void 0
;return E(`th`,{scope:`col`,"aria-sort":r,children:E(ic,{definition:n,onClick:o&&(()=>o.onOrder(function(e,t){let[n,r]=t===`name`?[t,`-${t}`]:[`-${t}`,t]
;return e===n?r:n}(o.order,e))),children:[t,r&&E(u,{size:`small`})]})},e)}
;return E(`div`,{class:`scroller`,role:`group`,"aria-label":t,tabIndex:0,children:[E(uc,{...e}),E(`table`,{class:s?`with-bars`:``,children:[E(`thead`,{children:E(`tr`,{children:[A({key:os,title:n}),s&&E(`td`,{}),r.map(A)]})}),E(`tbody`,{children:f.slice(0,c).map(e=>E(`tr`,{"data-id":e.key,children:[E(`th`,{scope:`row`,children:E(`bdi`,{children:e.href?E(`a`,{href:e.href,children:e.name}):e.name})}),s&&E(`td`,{class:`bar`,children:E(`span`,{style:{width:`${(e.cells[0]?.value??0)/J*100}%`}})}),m(e.cells)]},e.key))}),a&&E(`tfoot`,{children:E(`tr`,{children:[E(`th`,{scope:`row`,children:O(`table.total`)}),s&&E(`td`,{}),m(a)]})})]}),i.length>c&&E(C,{small:!0,class:`more`,onClick:()=>H(c+cc),children:O(`table.more`,{count:i.length-c})})]})}
var Q=`target`
,el={value:null,text:``}
;function tl({view:e,layout:t,half:n}){let{selection:r,table:i}=e.data
,{group:a}=r
,{groups:o,filters:s}=e.tab
,c=O(a===`tag`?`table.tagged`:t.title)
,l=t.columns.filter(e=>e!==`turned_away`||a!==`queue`)
,u=i.rows.some(t=>e.targetOf(t)!==null)
,H=l.flatMap(e=>e===`service_level`&&u?[e,Q]:[e])
,f=i.rows.filter(e=>l.some(t=>e.metrics[t])).map(t=>{let{id:n=``}=t
,r=s.includes(a)&&i.rows.length>1
;return{key:n,name:t.name?T(n,t.name):rc(a,n),href:r?`?${p({...b.value,[a]:n})}`:void 0,cells:H.map(r=>r===Q?function(e,t){let n=e.targetOf(t)
;if(n===null)return{value:n,text:``};let r=j(t.service_level_ms??null,`duration`)
;return{value:n,text:O(`target.within`,{target:ir(n,`ratio`),time:r})}}(e,t):e.cell(r,t,nl(e,n),e.targetOf(t)))}})
;if(oi(a)){let t=H.map(t=>t===Q?el:function(e,t){if(e.kind(t)!==`count`||e.data.total.metrics[t]==null)return el;let n=si(t,e.data.total,e.data.table)
;return{value:n,text:j(n,`count`)}}(e,t))
;t.some(({value:e})=>e)&&f.push({key:``,name:O(`table.remainder.${a}`),cells:t})
}let J=H.map(t=>t===Q?el:oi(a)?e.cell(t,e.data.total,{}):e.cell(t,i.total,{of:a}))
,m=[...H,os].flatMap(e=>[`-${e}`,e])
,A=t===e.tab.tables[0]?`sort`:`sort${e.tab.tables.indexOf(t)+1}`
,g=t.title===`table.time`&&[`service`,`queue`,`channel`].some(e=>e in r.filters)
,ee=[(a===`tag`||a===`missed_deadline`)&&O(`table.overlap`),a===`tag`&&!r.filters.tag&&O(`table.without.tag`)]
;return E(ac,{title:c,half:n,note:ee.filter(Boolean).join(` `),controls:o.length>1&&E(oc,{label:O(`by`),value:K([a,...o],b.value.by),options:o.map(e=>[e,O(`one.${e}`)]),onChange:e=>y({by:e})}),children:f.length?E(dc,{label:c,name:O(`one.${a}`),columns:H.map(t=>t===Q?{key:t,title:O(Q)}:e.column(t)),rows:f,total:f.length>1?J:void 0,sort:{order:K(m,b.value[A]),onOrder:e=>y({[A]:e})},bars:t.bars,download:t===e.tab.tables[0]?{title:O(`download.table`,{dimension:O(`one.${a}`)}),file:`report-by-${a}`}:void 0}):E(`p`,{children:O(g?`table.noTime`:`table.empty`)})})}
function nl({data:{selection:e}},t){let n=e.group===`tag`?e.filters.tag?.split(`,`)??[]:[]
;return{[e.group]:[...new Set([...n,t])].join()}}
var rl={up:[`replies_in_time`,`service_level`,`csat`,`mean_score`,`survey_response_rate`,`acceptance_rate`,`bot_containment`],down:[`first_reply_time`,`asa`,`average_wait`,`longest_wait`,`abandon_rate`,`aht`,`first_response_time`,`response_time`,`resolution_time`]}
;function il({view:e}){return E(`dl`,{class:`report-tiles`,children:e.tab.tiles.map(t=>E(ol,{view:e,metric:t},t))})}
var al=e=>e.split(/( \D+)/).map((e,t)=>t%2?E(`small`,{children:e},t):e)
;function ol({view:e,metric:t}){let{title:n,definition:r}=e.column(t)
,i=e.cell(t,e.data.total,e.totalScope)
,a=e.kind(t)
,o=t===`service_level`&&e.target!==null&&ir(e.target,a)
;return E(`div`,{class:i.heat,"data-metric":t,children:[E(`dt`,{children:E(ic,{definition:r,children:n})}),E(`dd`,{class:`big`,children:E(lc,{cell:i,children:a===`duration`?E(`span`,{children:al(i.text)}):i.text})}),E(`dd`,{children:t===`backlog`?O(`backlog.oldest`,{time:e.cell(`oldest_wait`,e.data.total,{}).text}):E(sl,{metric:t,current:i.value,previous:e.data.previousTotal?.metrics[t]??null,kind:a})}),o&&E(`dd`,{children:O(i.heat?`target.below`:`target.is`,{target:o})})]})}
function sl({metric:e,current:t,previous:n,kind:r}){if(n===null||n===0&&r===`count`&&t!==0)return E(x,{children:O(`change.none`)});let{direction:i,amount:a=``,isPoints:o}=function(e,t,n){if(e===null||t===null)return null;let r=n===`count`||n===`duration`
,i=e-t
;if(r&&t===0&&i!==0)return null;let a=e=>r?j(e&&e/t,`ratio`):n===`ratio`?h(e*100,1):h(e,2)
,o=a(Math.abs(i))
;return{direction:o===a(0)||j(e,n)===j(t,n)?`same`:i>0?`up`:`down`,amount:o,isPoints:n===`ratio`}}(t,n,r)??{}
;if(i===`same`)return E(x,{children:O(`change.same`)});let s=i&&function(e,t){return rl[t].includes(e)?`better`:rl[t===`up`?`down`:`up`].includes(e)?`worse`:void 0}(e,i)
;return E(x,{children:[i&&E(`b`,{class:s,title:s&&O(`change.${s}`),children:[E(`span`,{"aria-hidden":`true`,children:i===`up`?`↑`:`↓`}),E(`span`,{class:`unseen`,children:O(`change.${i}`)}),` `,o?O(`change.points`,{amount:a}):a,s&&E(`span`,{class:`unseen`,children:[` (`,O(`change.${s}`),`)`]})]}),` `,O(`change.from`,{value:j(n,r)})]})}
var cl=S(async()=>(await _(async()=>{let{Unanswered:e}=await import(`./parts-Unanswered.js`)
;return{Unanswered:e}},__vite__mapDeps([8,1,2,9]),import.meta.url)).Unanswered)
,ll=S(async()=>(await _(async()=>{let{Comments:e}=await import(`./parts-Comments.js`)
;return{Comments:e}},__vite__mapDeps([10,1,2,11]),import.meta.url)).Comments)
,ul=9e5
,dl=({total:e})=>W.columns.some(t=>e.metrics[t])
;function eu({view:e,isBusy:t}){let{data:n,tab:r}=e
,i=!r.activity.some(e=>n.total.metrics[e])
;return E(`div`,{class:`report-body`,"aria-busy":t,children:[E(nu,{data:n}),i?E(ru,{title:O(`empty.title`),text:O(n.selection.tab===`bots`?`empty.bots`:`empty.text`)}):E(tu,{view:e},n.selection.tab)]})}
function tu({view:e}){let{volume:t,trends:n,heatMap:r,tables:i,breakdowns:a}=e.tab
,{selection:o,total:s,backlog:c}=e.data
,l=Object.keys(s.breakdowns.action_outcomes??{}).length>0
,u=n.length&&!t?1:0
,H=a.slice(u).filter(e=>!e.startsWith(`bot_`)&&(e!==`action_outcomes`||l))
,f=o.tab===`satisfaction`
;return E(x,{children:[o.tab===`bots`&&E(x,{children:[E(D,{view:e,metric:`bot_results`,half:!1}),E(`p`,{class:`report-notice`,children:O(`bots.closed`,{closed:e.cell(`bot_conversations`,s,e.totalScope).text})})]}),E(il,{view:e}),t&&E(cn,{view:e,volume:t}),n.length>0&&E(sn,{view:e}),a.slice(0,u).map(t=>E(D,{view:e,metric:t,half:!0},t)),o.tab===`overview`&&!!c?.total.waiting&&E(an,{view:e,backlog:c}),i.filter(t=>t!==W||dl(e.data)).map(t=>E(tl,{view:e,layout:t,half:f},t.title)),r&&E(on,{view:e,metrics:r}),H.map(t=>E(D,{view:e,metric:t,half:f||H.length>1},t)),Object.keys(s.breakdowns.bot_lookups??{}).length>0&&E(x,{children:[E(D,{view:e,metric:`bot_lookups`,half:!1}),E(cl,{selection:o})]}),o.tab===`satisfaction`&&!!s.metrics.survey_answers&&E(ll,{selection:o},p(q(o)))]})}
function nu({data:{selection:e,previous:t,series:n,backlog:r,now:i}}){let{range:a,zone:o}=e
,s=ar(a,o)
,c=n.as_of?Date.parse(n.as_of):null
,l=c===null?``:or(c,o)
,u=Date.parse(n.to)
,H=c!==null&&c<u&&i-c>ul
;return E(x,{children:[E(`p`,{class:`report-period soft small-text`,children:[E(`span`,{children:t?O(`period.compared`,{period:s,previous:ar(t,o)}):s}),E(`span`,{children:[l&&O(`period.asOf`,{time:l}),` `,oo(Date.parse(n.from),u,i)&&O(`period.provisional`)]})]}),n.backfilling&&E(`p`,{class:`report-notice`,children:O(`backfilling`)}),ii(n.total)&&E(`p`,{class:`report-notice`,children:O(`uncounted`)}),r?.partial&&E(`p`,{class:`report-notice`,children:O(`backlog.partial`)}),H&&E(`p`,{class:`report-notice`,children:O(`delayed`,{time:l})})]})}
function ru({title:e,text:t,children:n}){return E(`div`,{class:`report-state`,role:`status`,children:[E(`h2`,{children:e}),E(`p`,{children:t}),n]})}
var iu=`average_wait`
,au=e=>e.includes(`longest_wait`)?[...e,iu]:e
;function ou(e){let{metrics:t}=e
;return t.longest_wait===0&&(t[iu]??null)===null?{...e,metrics:{...t,longest_wait:null}}:e}
var su=e=>({...e,total:ou(e.total),rows:e.rows.map(ou)})
,cu=6e4
;async function lu({filters:e,group:t}){let n=t=>ae(`GET /v1/statistics/backlog`,{query:{...e,...t},timeoutMs:cu})
;try{let[e,r]=await Promise.all([n({of:t}),oi(t)?n({}):null])
;return{...r??e,rows:e.rows}}catch(e){if(e instanceof dr)return null;throw e}}
async function uu(e,t){let{range:n,zone:r,step:i,group:a}=e
,{tiles:o,activity:s,volume:c,trends:l,tables:u,breakdowns:H,heatMap:f,tilesFromTable:J}=G[e.tab]
,m=eo(n,t,r)
,A=async(t,n)=>{let r={...q(e),...n,metrics:[...new Set(ri(au(t)))].join()}
;return function(e,t){let n=n=>ai(e.total)||(t?ii(n):ai(n))?{...n,metrics:{...n.metrics,...Object.fromEntries(de.map(e=>[e,null]))}}:n
;return{...e,total:n(e.total),rows:e.rows.map(n)}}(su(await ae(`GET /v1/statistics`,{query:r,timeoutMs:cu})),`from`in n)}
,g=[...o,...s,...H]
,ee=u.flatMap(e=>e.columns)
,_=[...l,...c?.bars??[],...c?.more??[],...c?.line?[c.line]:[]]
,[te,ne,re,ie,oe,v]=await Promise.all([A([...g,...ee],{of:a}),A([...g,..._,...oi(a)?ee:[]],{step:i}),m?A([...o,...l],{...m,step:i}):null,m&&J?A(o,{...m,of:a}):null,f?A(f,{step:`weekday_hour`}):null,o.includes(`backlog`)?lu(e):null])
,T=e=>v?function(e,t,n){let r=(e,t)=>{let r=t?.oldest_since?Math.max(0,n-Date.parse(t.oldest_since)):null
;return{...e,metrics:{...e.metrics,backlog:t?.waiting??0,oldest_wait:r}}}
,[i,a]=[new Map(Object.entries(t.rows)),new Set(e.rows.map(({id:e})=>e))]
,o=[...i.keys()].filter(e=>!a.has(e)).map(e=>({id:e,metrics:{},breakdowns:{}}))
,s=[...e.rows,...o].map(e=>r(e,i.get(e.id??``)))
;return{...e,total:r(e.total,t.total),rows:s}}(e,v,t):e
,se=T(te)
,[ce,b]=J?[se.total,ie?.total]:[T(ne).total,re?.total]
;return{selection:e,now:t,previous:m,table:se,series:ne,previousSeries:re,weekdays:oe,backlog:v,total:ce,previousTotal:b}}
var du=[`conversations`,`participants`,`intervals`,`chat_session_fact`]
,ed={csv:`CSV`,parquet:`Parquet`}
;async function td(e,t){let n=()=>Promise.reject(new dr(0))
,r={Authorization:`Bearer ${lt.peek()?.token}`}
,i=await fetch(new URL(e,lr),{headers:r}).catch(n)
;if(!i.ok)throw new dr(i.status,await i.json().catch(()=>null));let a=URL.createObjectURL(await i.blob().catch(n))
;Object.assign(document.createElement(`a`),{href:a,download:t}).click(),setTimeout(()=>URL.revokeObjectURL(a),6e4)
}
function nd({selection:e,run:t}){let{range:n,zone:r,group:i,step:a,filters:s}=e
,c=(e,r,i,a)=>E(`div`,{class:`row`,children:[E(`span`,{class:`grow`,children:e}),Object.entries(ed).map(([o,s])=>{let c=`${i}?${p({...a,format:o,bom:o===`csv`?`true`:``})}`
,l=()=>td(c,`${r}_${n.from}_${n.to}.${o}`)
;return E(C,{small:!0,"aria-label":`${e}: ${s}`,onClick:()=>t(l),children:s},o)})]},r)
,l=(t,n,r)=>c(t,`metrics-by-${n}`,`v1/statistics`,{...q(e),...r})
,u={from:n.from,to:n.to,zone:r,unit:s.unit}
;return E(o,{label:O(`download`),icon:f,worded:!0,children:[E(`p`,{children:O(`download.report`)}),Z.value.map(e=>E(`div`,{class:`row`,children:[E(`span`,{class:`grow`,children:e.current.title}),E(C,{small:!0,"aria-label":`${e.current.title}: CSV`,onClick:()=>st(`${e.current.file}_${n.from}_${n.to}.csv`,e.current.texts()),children:`CSV`})]},e.current.file)),E(`p`,{children:O(`download.metrics`)}),l(O(`download.by`,{dimension:O(`one.${i}`)}),i,{of:i}),l(O(`download.by`,{dimension:O(`step`)}),a,{step:a}),m.value&&E(`p`,{children:O(`download.datasets`)}),m.value&&du.map(e=>c(O(`download.${e}`),e,`v1/statistics/export`,{...u,dataset:e}))]})}
var $=e=>y(e,{step:!0})
,rd=[Intl.DateTimeFormat().resolvedOptions().timeZone,`UTC`,...Intl.supportedValuesOf(`timeZone`)]
;function id({selection:e,defaultZone:t}){let{tab:n,zone:r,time:i,threshold:a,filters:o}=e
,s=new Set([t,...rd,r])
;return E(`div`,{class:`report-filters`,role:`group`,"aria-label":O(`filters`),children:[E(ad,{selection:e}),G[n].filters.map(e=>E(od,{dimension:e,filters:o},e)),Object.keys(o).length>0&&E(C,{small:!0,bare:!0,onClick:()=>$(Object.fromEntries(so.map(e=>[e,``]))),children:O(`filters.clear`)}),E(`span`,{class:`grow`}),is(n)&&(n===`queues`||a)&&E(X,{label:O(`threshold`),value:a,isActive:a!==``,options:[[``,O(`threshold.configured`)],...rs.map(e=>[e,O(`threshold.within`,{time:j(e*1e3,`duration`)})])],onChange:e=>$({service_level:e})}),E(X,{label:O(`zone`),value:r,options:[...s].map(e=>[e,e.replaceAll(`_`,` `)]),onChange:e=>$({zone:e})}),E(oc,{label:O(`time`),value:i,options:[[`clock`,O(`time.clock`)],[`business`,O(`time.business`)]],onChange:e=>$({time:e})})]})}
function ad({selection:{preset:e,range:t}}){let n={range:``,from:t.from,to:t.to}
,r=e=>E(`input`,{type:`date`,class:`field`,"aria-label":O(`range.${e}`),value:t[e],onChange:({currentTarget:{value:t}})=>li(t)&&y({...n,[e]:t})})
;return E(x,{children:[E(X,{label:O(`range`),value:e,options:[...ca,`custom`].map(e=>[e,O(`range.${e}`)]),onChange:e=>$(e===`custom`?n:{range:e,from:``,to:``,step:``})}),e===`custom`&&[r(`from`),r(`to`)]]})}
function od({dimension:e,filters:t}){let n=t[e]??``
,r=e===`agent`&&!m.value?[]:function(e,t){let{units:n=[],services:r=[],queues:i=[],channels:a=[],agents:o=[],tags:c=[]}=s.value??{}
,l=e=>!t||(`unit`in e?e.unit===t:e.units.includes(t))
;return{unit:()=>n.map(e=>e.unit),service:()=>r.filter(l).map(e=>e.service),queue:()=>i.filter(l).map(e=>e.queue),channel:()=>[`web`,...a.map(e=>e.channel)],agent:()=>o.filter(l).map(e=>e.agent),bot:()=>[],tag:()=>c.filter(l).map(e=>e.tag),missed_deadline:()=>[]}[e]()}(e,t.unit)
;if(e===`agent`&&m.value&&nt.value){let i=r.map(t=>({value:t,label:rc(e,t),hint:t}))
;return E(ct,{label:O(`one.agent`),choices:i,chosen:rc(e,n),unit:t.unit,onChange:e=>$({agent:e})})}if(!n&&r.length<(e===`tag`?1:2))return null;let i=[...new Set([...r,n])].flatMap(t=>t?[[t,rc(e,t)]]:[])
;return i.sort(([,e],[,t])=>e.localeCompare(t)),E(X,{label:O(`one.${e}`),value:n,isActive:n!==``,options:[[``,O(`all.${e}`)],...i],onChange:t=>$({[e]:t})})}
var sd={count:`count`,milliseconds:`duration`,ratio:`ratio`,number:`decimal`}
,cd={abandon_rate:`abandoned`,transfer_rate:`transfers`}
,ld=class{constructor(e,t){this.data=e,this.tab=G[e.selection.tab],this.metrics=new Map([...t.metrics,...t.breakdowns].map(e=>[e.name,e])),this.target=tt(e.table.rows.map(e=>this.targetOf(e))),this.totalScope=this.tab.tilesFromTable?{of:e.selection.group}:{}
}
targetOf({service_level_target:e}){return e===void 0||this.data.selection.threshold?null:e/100}
kind(e){return ni(e)?e===`backlog`?`count`:`duration`:sd[this.metrics.get(e)?.unit??`number`]}
column(e){let t=ni(e)?O(`defined.${e}`):er(e)||this.metrics.get(e)?.definition
;return{key:e,title:O(`metric.${e}`),definition:t}}
cell(e,t,n,r=this.target){let i=t?.metrics[e]??null
;return e===`oldest_wait`&&i!==null?{value:i,text:c(i/1e3)}:{...this.linked(e,i,n),heat:e===`service_level`?se(i,r):``}}
linked(e,t,n){let r=this.kind(e)
,i=cd[e]
,a=t!==null&&(t>0||r!==`count`&&!i)
,o=O(`metric.${e}`)
,s={metric:i??e,label:o,...q(this.data.selection),...n}
,c=a&&this.metrics.get(e)?.drill_down
;return{value:t,text:j(t,r),href:c?`${ie({view:`all`})}&${p(s)}`:void 0}}
part(e,t,n){let r=`${O(`metric.${e}`)}: ${n}`
;return this.linked(e,this.data.total.breakdowns[e]?.[t]??0,{...this.totalScope,part:t,label:r})}
}
,ud=6e4
,dd=1e4
,ef=31
;function tf(){let e=lt.value
;return e?E(nf,{who:e},e.agent):E(i,{})}
function nf({who:e}){let t=ut(()=>new A(e,{store:new ur(`sessionStorage`,`holdfast.reports.`),onFrame:()=>{},onConnect:()=>void ee()}),[])
;ei(()=>(t.start(),()=>t.stop()),[]);
let n=a(!1)
,r=ce(()=>af(n,ae(`GET /v1/statistics/metrics`,{})),``)
;return E(H,{page:`reports`,socket:t,children:E(`main`,{class:`reports`,onClick:rf,children:r.data.value?E(of,{catalog:r.data.value}):E(x,{children:[E(`h1`,{children:O(`title`)}),r.problem.value?E(lf,{problem:r.problem.value}):E(sf,{isRetrying:n.value})]})})})}
function rf(e){let t=e.target.closest(`a`)?.getAttribute(`href`)
;if(!t?.startsWith(`?`)||e.ctrlKey||e.metaKey||e.shiftKey)return;e.preventDefault();
let n=Object.keys(b.value).map(e=>[e,``])
;y(Object.fromEntries([...n,...new URLSearchParams(t)]),{step:!0})
}
async function af(e,t){try{let n=await t
;return e.value=!1,n}catch(t){throw e.value=t instanceof dr&&t.retryable,t}}
function of({catalog:e}){let t=function(e,t){let n=K(ns(t.isSupervisor),e.tab)
,r=e.zone??t.zone
,i=ia(t.now,na(r)?r:`UTC`).date
,{from:a=e.to,to:o=i}=e
,s=a?`custom`:K([`7d`,...ca],e.range)
,c={from:a??i,to:o,back:{days:1}}
,l=a?as(c):null
,u=s===`custom`?l?c:ua(c.from,o):la(s,i)
,H=G[n].filters.filter(n=>e[n]&&(t.isSupervisor||n!==`agent`))
;return{tab:n,preset:s,range:u,zone:r,step:K([io(u),...ro(u)],e.step),group:K(t.isSupervisor?G[n].groups:[`agent`,...G[n].groups],e.by),time:K([`clock`,`business`],e.time),threshold:is(n)?K([``,...rs],e.service_level):``,filters:Object.fromEntries(H.map(t=>[t,e[t]])),error:na(r)?l:`zone`}}(b.value,{zone:e.zone,now:sr.now(),isSupervisor:m.value})
,{loaded:n,isBusy:r,problem:i,isRetrying:o}=function(e){let t=a(!1)
,[n,r]=l(0)
,{data:i,problem:o}=ce(async()=>e.error?null:af(t,uu(e,sr.now())),JSON.stringify(e),n)
,s=oe(null)
;return(i.value||o.value)&&(s.current=i.value),ei(()=>{let{series:n,now:a=0}=i.value??{}
,o=n&&Date.parse(n.to)>a-864e5
,s=R(e.range.from,e.range.to)<=ef
;if(!n?.backfilling&&!(o&&s))return;let c=setInterval(()=>document.hidden||t.peek()||r(e=>e+1),n?.backfilling&&s?dd:ud)
;return()=>clearInterval(c)},[i.value]),{loaded:s.current,isBusy:!i.value,problem:o.value,isRetrying:t.value}}(t)
,s=it(cf)
,c=[n&&o&&O(`retrying`),s.error.value&&O(`download.failed`,{reason:s.error.value})]
;return E(x,{children:[E(`header`,{children:[E(`h1`,{children:O(`title`)}),E(`nav`,{class:`report-tabs`,"aria-label":O(`title`),children:ns(m.value).map(e=>E(`a`,{href:`?${p({...b.value,tab:e})}`,"aria-current":e===t.tab?`page`:void 0,children:O(e===`agents`&&!m.value?`tab.own`:`tab.${e}`)},e))}),E(`span`,{class:`soft`,role:`status`,children:s.busy.value&&O(`download.busy`)}),e.sample&&E(`span`,{class:`chip`,children:O(`sample`)}),!t.error&&E(nd,{selection:t,run:s.run})]}),E(id,{selection:t,defaultZone:e.zone}),c.some(Boolean)&&E(`p`,{class:`report-notice`,role:`alert`,children:c.filter(Boolean).join(` `)}),t.error?E(ru,{title:O(`error.title`),text:O(`error.${t.error}`,{count:B})}):i?E(lf,{problem:i}):n?E(eu,{view:new ld(n,e),isBusy:r}):E(sf,{isRetrying:o})]})}
function sf({isRetrying:e}){return E(`p`,{class:`report-state`,role:`status`,children:O(e?`retrying`:`loading`)})}
function cf(e){return e.status===403?O(`error.forbidden`):e.code===`malformed_query`?O(`error.query`,{detail:tn(e.detail??``)}):ot(e)}
function lf({problem:e}){return E(ru,{title:O(`error.title`),text:cf(e.details),children:location.search&&E(`a`,{href:`?`,children:O(`error.reset`)})})}
export{at as C,O as D,ue as E,ir as S,j as T,ro as _,ac as a,or as b,tc as c,cs as d,q as f,oo as g,rs as h,X as i,us as l,p as m,dc as n,ic as o,K as p,uc as r,ec as s,tf as t,ds as u,oa as v,en as w,dt as x,cr as y};