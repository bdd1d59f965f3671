const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./charts-Breakdown.js`,`./Chart.js`,`./shared.js`,`./shared.css`,`./scales.js`,`./charts-HeatMap.js`,`./charts-Trends.js`,`./parts-Unanswered.js`,`./Unanswered.css`,`./parts-Inbox.js`,`./parts-Comments.js`,`./Comments.css`]))=>i.map(i=>d[i])
;import{$n as e,$r as t,An as n,C as r,En as i,Fr as a,Gn as o,Hn as s,Ht as c,I as l,In as u,Ir as d,Jn as f,Jr as p,Ln as m,Mn as h,Q as g,R as _,Rr as v,Sn as ee,Sr as y,Tn as b,Tt as x,Ut as te,Vr as ne,Y as re,Z as ie,Zr as ae,cr as oe,d as se,dr as ce,ei as le,er as ue,f as de,fr as et,ft as tt,jn as nt,lt as S,mt as rt,ni as C,pt as it,rt as at,ti as ot,u as st,ur as ct,vr as w,w as T,xr as lt,y as ut,yr as dt,z as en,zn as tn}from"./shared.js";var E=S(async()=>(await a(async()=>{let{Breakdown:e}=await import(`./charts-Breakdown.js`)
;return{Breakdown:e}},__vite__mapDeps([0,1,2,3,4]),import.meta.url)).Breakdown)
,nn=S(async()=>(await a(async()=>{let{HeatMap:e}=await import(`./charts-HeatMap.js`)
;return{HeatMap:e}},__vite__mapDeps([5,2,3,4]),import.meta.url)).HeatMap)
,rn=S(async()=>(await a(async()=>{let{Trend:e}=await import(`./charts-Trends.js`)
;return{Trend:e}},__vite__mapDeps([6,2,3,1,4]),import.meta.url)).Trend)
,an=S(async()=>(await a(async()=>{let{Volume:e}=await import(`./charts-Trends.js`)
;return{Volume:e}},__vite__mapDeps([6,2,3,1,4]),import.meta.url)).Volume)
,on={title:`Reports`,sample:`Sample data`,"tab.overview":`Overview`,"tab.queues":`Queues`,"tab.agents":`Agents`,"tab.own":`My figures`,"tab.bots":`Bots`,"tab.channels":`Channels`,"tab.satisfaction":`Satisfaction`,"tab.tags":`Tags`,filters:`Filters`,"filters.clear":`Clear filters`,range:`Period`,"range.today":`Today`,"range.yesterday":`Yesterday`,"range.7d":`Last 7 days`,"range.30d":`Last 30 days`,"range.90d":`Last 90 days`,"range.week":`This week`,"range.last_week":`Last week`,"range.month":`This month`,"range.last_month":`Last month`,"range.year":`This year`,"range.custom":`Custom period`,"range.from":`First day`,"range.to":`Last day`,zone:`Time zone`,time:`Time basis`,"time.clock":`Clock time`,"time.business":`Business hours`,step:`Interval`,"step.15m":`By 15 minutes`,"step.hour":`By hour`,"step.day":`By day`,"step.week":`By week`,"step.month":`By month`,threshold:`Service level threshold`,"threshold.configured":`Configured threshold`,"threshold.within":`Answered within {time}`,by:`Group by`,"one.unit":`Unit`,"one.service":`Service`,"one.queue":`Queue`,"one.channel":`Channel`,"one.agent":`Agent`,"one.bot":`Bot`,"one.tag":`Tag`,"one.missed_deadline":`Missed deadline`,"all.unit":`All units`,"all.service":`All services`,"all.queue":`All queues`,"all.channel":`All channels`,"all.agent":`All agents`,"all.bot":`All bots`,"all.tag":`All tags`,"all.missed_deadline":`All deadlines`,"name.web":`Web chat`,"name.none":`None`,"name.other":`Other`,"name.first":`First reply`,"name.next":`Next reply`,"name.idle":`Inactivity`,"name.no_answer":`Missed offers`,"name.external_work":`Work in another system`,"period.compared":`{period}, compared with {previous}.`,"period.asOf":`Data as of {time}.`,"period.provisional":`The last 15 minutes are provisional.`,"change.up":`up`,"change.down":`down`,"change.better":`better`,"change.worse":`worse`,"change.same":`No change`,"change.points":`{amount} pts`,"change.from":`from {value}`,"change.none":`No earlier figure`,target:`Target`,"target.is":`Target {target}`,"target.within":`{target} in {time}`,"target.below":`Below the {target} target`,"target.missed":`below target`,"chart.table":`Table`,"chart.image":`Chart: {title}. The Table button shows its figures.`,"chart.provisional":`provisional`,"chart.metric":`Metric of the trend`,"chart.trend":`Trend`,"chart.previous":`Previous period`,"chart.volume":`Queue volume`,"chart.bots":`Bot outcomes`,"chart.time":`Agent time`,"chart.started":`Volume`,"chart.cumulative":`Cumulative share`,"comments.title":`Survey comments`,"comments.score":`Score {score}`,"comments.loading":`Loading comments…`,"comments.none":`No comments in these ratings.`,"comments.read":{one:`From the newest rating`,other:`From the newest {count} ratings`},"comments.more":`Read older ratings`,"heat.title":`By weekday and hour`,"heat.metric":`Metric of the heat map`,"heat.day":`Day`,"heat.peak":`Highest: {value}, {day} {hour}`,"heat.low":`Lowest: {value}, {day} {hour}`,"part.wait_histogram":`Wait`,"part.dispositions":`Outcome`,"part.survey_scores":`Score`,"part.bot_lookups":`Outcome`,"name.lookup.offered":`Articles offered`,"name.lookup.answered":`Answer generated`,"name.lookup.fallback":`Model failed, articles offered`,"name.lookup.helpful":`Helped`,"name.lookup.not_found":`Nothing found`,"name.lookup.declined":`Model declined`,"name.lookup.rejected":`Did not help`,"unanswered.title":`Unanswered questions`,"unanswered.note":`The latest 200, filtered only by unit, service and channel`,"unanswered.none":`There are none in this period.`,"unanswered.near":`Nearest article: {title}`,"unanswered.far":`No similar article`,"unanswered.open":`Open the conversation`,"unanswered.improve":`Add to this article`,"unanswered.write":`Write an article`,"unanswered.download":`Download questions`,"bots.all":`Includes conversations that are still open.`,"bots.closed":`Containment and handovers below cover closed conversations only ({closed}). Handovers that are still open are missing, so containment is too high until they close.`,"name.result.solved":`Solved`,"name.result.agent":`Handed over by the bot`,"name.result.handed_over":`Handed over after silence`,"part.bot_results":`Result`,"part.not_ready_reasons":`Reason`,"table.total":`Total`,"table.more":`Show more ({count} remaining)`,"table.count":`Count`,"table.duration":`Time`,"table.share":`Share`,"table.noDispositions":`An outcome counts as Other unless its service lists it. An admin can add the codes in the console, in the service’s Outcomes setting.`,"table.empty":`Nothing was recorded in this period.`,"table.queues":`Queue performance`,"table.agents":`Agent performance`,"table.time":`Time by state`,"table.bots":`Bot performance`,"table.channels":`Channel performance`,"table.satisfaction":`Satisfaction in detail`,"table.tags":`Closed conversations`,"table.overlap":`A conversation counts in every row that applies, so rows can add up to more than the total.`,"table.without.queue":`Conversations without a queue count in the tiles, but not in this table.`,"table.without.agent":`Conversations without an agent count in the tiles, but not in this table.`,"table.without.tag":`Conversations without a tag count in the tiles, but not in this table.`,"table.tagged":`Tagged conversations`,"table.noTime":`Agent time belongs to no service, queue or channel. Clear those filters to see it.`,download:`Download`,"download.report":`This report`,"download.table":`{dimension} table`,"download.series":`Over time`,"download.datasets":`Raw data for this period and unit`,"download.conversations":`Conversations`,"download.participants":`Participants`,"download.intervals":`Quarter-hour intervals`,"download.chat_session_fact":`Info Mart chat sessions`,"download.busy":`Preparing the file…`,"download.failed":`The download failed. {reason}`,loading:`Loading the report…`,retrying:`The server cannot provide the report right now. This page keeps trying.`,backfilling:`Earlier conversations are still being added, newest first, so figures may be too low. This page refreshes automatically.`,delayed:`Figures are delayed: nothing after {time} is included. If this continues, tell your administrator.`,"empty.title":`No activity in this period`,"empty.text":`Choose a longer period or fewer filters. New conversations appear within a few minutes.`,"empty.bots":`No customer wrote to a bot. Choose a longer period or fewer filters.`,"level.title":`Reports are not enabled yet`,"level.text":`Ask an administrator to add a [reports] section to the configuration once all nodes are upgraded. Earlier conversations are then included automatically.`,"error.title":`This report cannot be shown`,"error.reset":`Open the default report`,"error.dates":`The link has an invalid date. Choose a period above.`,"error.reversed":`The last day is before the first day. Change one of the dates.`,"error.long":`A report covers at most {count} days. Choose a shorter period.`,"error.zone":`The link has an unknown time zone. Choose a time zone above.`,"error.forbidden":`You do not have access to these figures. Supervisors see their units, and agents see their own work.`,"error.query":`Choose a shorter period or fewer filters. The server reported: {detail}`,"table.inbox":`Inbox`,"inbox.note":`Time in the inbox does not count toward the service level or the handle time.`,"inbox.open":`Open now`,"inbox.unattended":`Unattended now`,"metric.inbox_replies":`Replies`,"metric.replies_in_time":`Replies in time`,"metric.inbox_late":`Missed targets`,"metric.inbox_reply_time":`Reply time`,"metric.started":`Conversations`,"metric.closed":`Closed`,"metric.follow_ups":`Needed follow-up`,"metric.turned_away":`Turned away`,"metric.offered":`Offered`,"metric.answered":`Answered`,"metric.abandoned":`Abandoned`,"metric.timed_out":`Timed out`,"metric.flow_out":`Flow-out`,"metric.service_level":`Service level`,"metric.abandon_rate":`Abandon rate`,"metric.asa":`Speed of answer`,"metric.average_wait":`Average wait`,"metric.longest_wait":`Longest wait`,"metric.time_to_abandon":`Time to abandon`,"metric.first_response_time":`First response`,"metric.agent_first_response_time":`First reply`,"metric.response_time":`Response time`,"metric.resolution_time":`Resolution time`,"metric.missed_deadlines":`Missed deadlines`,"metric.handled":`Handled`,"metric.aht":`Handle time`,"metric.wrap_up_time":`Wrap-up`,"metric.offers_missed":`Offers missed`,"metric.acceptance_rate":`Acceptance rate`,"metric.transfer_rate":`Transfer rate`,"metric.signed_in_time":`Signed in`,"metric.busy_time":`Busy`,"metric.available_time":`Available`,"metric.not_ready_time":`Unavailable`,"metric.occupancy":`Occupancy`,"metric.concurrency":`Concurrency`,"metric.capacity_utilization":`Capacity used`,"metric.bot_conversations":`Bot conversations`,"metric.bot_contained":`Contained`,"metric.bot_handovers":`Handed over`,"metric.bot_containment":`Containment`,"metric.bot_messages":`Bot messages`,"metric.customer_messages":`Customer messages`,"metric.agent_messages":`Agent messages`,"metric.csat":`Satisfaction`,"metric.mean_score":`Mean score`,"metric.survey_answers":`Ratings`,"metric.survey_satisfied":`Satisfied`,"metric.survey_response_rate":`Response rate`,"metric.wait_histogram":`Wait before answer`,"metric.dispositions":`Outcomes`,"metric.survey_scores":`Scores`,"metric.bot_lookups":`Article lookups`,"metric.bot_results":`Bot results`,"metric.not_ready_reasons":`Unavailable by reason`}
,D=d(on,{de:()=>a(()=>import(`./reports-de.js`),[],import.meta.url)})
,sn=e=>e in on
,cn=Object.keys(on).flatMap(e=>e.match(/^metric\.(.*)/)?.[1]??[])
,ln=d(Object.fromEntries(cn.map(e=>[e,``])),{de:()=>a(()=>import(`./reports-definitions-de.js`),[],import.meta.url)})
,un=6e4
,O=36e5
,dn=new Map
;function er(e,t){let n=`${v.value} ${JSON.stringify(t)}`
;return dn.has(n)||dn.set(n,new e(v.value,t)),dn.get(n)}
var k=(e,t,n={})=>er(Intl.NumberFormat,{minimumFractionDigits:t,maximumFractionDigits:t,...n}).format(e)
;function A(e,t){return e===null?`–`:t===`duration`?at(e/1e3):t===`ratio`?k(e,1,{style:`percent`}):k(e,t===`count`?0:2)}
function tr(e,t){if(t===`ratio`)return k(e,0,{style:`percent`});if(t===`duration`&&e>=un){let[t,n]=e>=O?[`hours`,O]:[`minutes`,un]
;return lt(`wait.${t}`,{count:k(e/n,0,{maximumFractionDigits:+(e<10*n)})})}return t===`duration`?A(e,t):k(e,0,e<1e4?{}:{notation:`compact`})}
function nr(e,t,n){if(e===null||t===null)return null;let r=n===`count`||n===`duration`
,i=e-t
;if(r&&t===0&&i!==0)return null;let a=e=>r?A(e&&e/t,`ratio`):n===`ratio`?k(e*100,1):k(e,2)
,o=a(Math.abs(i))
;return{direction:o===a(0)||A(e,n)===A(t,n)?`same`:i>0?`up`:`down`,amount:o,isPoints:n===`ratio`}}
var j=(e,t)=>er(Intl.DateTimeFormat,{timeZone:e,...t})
,M={day:`numeric`,month:`short`}
;function rr({from:e,to:t},n){return(e.includes(`T`)?j(n,{...M,...y}):j(`UTC`,{...M,year:`numeric`})).formatRange(new Date(e),new Date(t))}
var ir=(e,t)=>j(t,{...M,...y}).format(e)
;function ar(e,t,n,r){if(n===`month`)return j(r,{month:`long`,year:`numeric`}).format(e);if(n===`week`)return j(r,M).formatRange(e,t-1);let i=n===`day`?{}:{...y,timeZoneName:`shortOffset`}
;return j(r,{weekday:`short`,...M,...i}).format(e)}
var or=e=>j(`UTC`,y).format(e*O)
;function sr(e){let t=j(`UTC`,{hour:`numeric`})
;return t.resolvedOptions().hour12?t.format(e*O):String(e).padStart(2,`0`)}
function cr(e,t,n,r){if(t===`month`)return j(n,{month:`short`,year:`numeric`}).format(e);let i=t===`hour`||t===`15m`?j(n,y).format(e):``
;return i&&(r||i!==or(0))?i:j(n,M).format(e)}
var lr=e=>j(`UTC`,{weekday:`short`}).format(Date.UTC(2024,0,e))
,ur=6e4
,N=864e5
,P=e=>new Date(`${e}T00:00:00Z`)
,F=e=>new Date(e).toISOString().slice(0,10)
,dr=e=>/^[12]\d{3}-\d\d-\d\d$/.test(e)&&!Number.isNaN(+P(e))&&F(+P(e))===e
,I=(e,t)=>F(+P(e)+t*N)
,L=(e,t)=>(+P(t)-P(e))/N+1
,ei=e=>I(e,-((P(e).getUTCDay()+6)%7))
;function R(e,t=0){let n=P(e)
;return F(Date.UTC(n.getUTCFullYear(),n.getUTCMonth()+t,1))}
var ti=e=>I(R(e,1),-1)
,ni=new Map
;function ri(e){let t=`numeric`
,n={year:t,month:t,day:t,hour:t,minute:t}
,r=ni.get(e)??new Intl.DateTimeFormat(`en-US`,{timeZone:e,hourCycle:`h23`,...n})
;return ni.set(e,r),r}
function ii(e){try{return ri(e),/^[a-z]/i.test(e)}catch{return!1}}
function ai(e,t){let n=ri(t).formatToParts(e)
,r=e=>Number(n.find(({type:t})=>t===e)?.value)
;return Date.UTC(r(`year`),r(`month`)-1,r(`day`),r(`hour`),r(`minute`))}
function oi(e,t){let n=ai(e,t)
;return{date:F(n),minutes:n%N/ur}}
function si(e,t,n){let r=+P(e)+t*ur
,i=e=>r-(ai(e,n)-e)
,a=i(r-N)
;return[a,i(r+N)].find(e=>ai(e,n)===r)??a}
var ci=e=>`${new Date(e).toISOString().slice(0,19)}Z`
,z=1100
,B=e=>t=>({from:I(t,1-e),to:t,back:{days:e}})
,li={today:B(1),yesterday:e=>B(1)(I(e,-1)),"7d":B(7),"30d":B(30),"90d":B(90),week:e=>({from:ei(e),to:e,back:{days:7}}),last_week:e=>B(7)(I(ei(e),-1)),month:e=>({from:R(e),to:e,back:{months:1}}),last_month:e=>ea(R(e,-1),I(R(e),-1)),year:e=>({from:`${e.slice(0,4)}-01-01`,to:e,back:{months:12}})}
,ui=Object.keys(li)
,di=(e,t)=>li[e](t)
;function ea(e,t){let n=L(e,t)
;return{from:e,to:t,back:e===R(e)&&t===ti(t)?{months:Math.round(n/30.44)}:{days:n}}}
function ta(e,t){return`days`in t?I(e,-t.days):I(R(e,-t.months),Number(e.slice(8))-1)}
function na({from:e,to:t,back:n},r,i){let{date:a,minutes:o}=oi(r,i)
;if(a<e)return null;let s={from:ta(e,n),to:I(e,-1)}
,c=ta(a,n)
;if(a>t||c>s.to)return s;let l=si(c,Math.max(15,Math.round(o/15)*15),i)
;return{from:ci(si(s.from,0,i)),to:ci(l)}}
var ra=[`15m`,`hour`,`day`,`week`,`month`]
,ia={"15m":[1,0,2],hour:[1,2,14],day:[2,92,366],week:[8,366,z],month:[32,z,z]}
;function aa({from:e,to:t}){let n=L(e,t)
;return ra.filter(e=>n>=ia[e][0]&&n<=ia[e][2])}
var oa=({from:e,to:t})=>ra.find(n=>L(e,t)<=ia[n][1])??`month`
,sa=9e5
,ca=(e,t,n)=>e<=n&&t>n-sa
,la=[`unit`,`service`,`queue`,`channel`,`agent`,`bot`,`tag`,`missed_deadline`]
,V=[`unit`,`service`,`queue`,`channel`]
,ua={title:`chart.volume`,bars:[`answered`,`timed_out`,`abandoned`],more:[`offered`]}
,H={title:`table.inbox`,columns:[`inbox_replies`,`replies_in_time`,`inbox_late`,`inbox_reply_time`]}
,da={overview:{filters:V,groups:[`queue`],activity:[`started`,`closed`,`offered`,`answered`,`handled`,`inbox_replies`,`inbox_late`],tiles:[`offered`,`service_level`,`asa`,`abandon_rate`,`aht`,`csat`],volume:ua,trends:[`service_level`,`offered`,`asa`,`abandon_rate`,`aht`,`csat`],heatMap:[`offered`,`service_level`,`asa`,`abandoned`],tables:[],breakdowns:[]},queues:{filters:V,groups:[`queue`,`service`],tilesFromTable:!0,activity:[`offered`,`answered`,`abandoned`,`turned_away`,`handled`,`inbox_replies`,`inbox_late`],tiles:[`offered`,`answered`,`service_level`,`asa`,`longest_wait`,`abandon_rate`],trends:[`service_level`,`offered`,`asa`,`longest_wait`,`abandon_rate`,`time_to_abandon`,`first_response_time`],tables:[{title:`table.queues`,columns:[`offered`,`answered`,`abandoned`,`timed_out`,`flow_out`,`turned_away`,`follow_ups`,`service_level`,`asa`,`longest_wait`,`abandon_rate`,`first_response_time`,`aht`,`missed_deadlines`]},H],breakdowns:[`wait_histogram`]},agents:{filters:[...V,`agent`],groups:[`agent`],tilesFromTable:!0,activity:[`handled`,`signed_in_time`,`inbox_replies`,`inbox_late`],tiles:[`handled`,`aht`,`response_time`,`acceptance_rate`,`occupancy`,`csat`],volume:{title:`chart.time`,bars:[`busy_time`,`available_time`,`not_ready_time`]},trends:[`handled`,`aht`,`wrap_up_time`,`response_time`,`acceptance_rate`,`occupancy`],tables:[{title:`table.agents`,columns:[`handled`,`aht`,`wrap_up_time`,`agent_first_response_time`,`response_time`,`acceptance_rate`,`offers_missed`,`transfer_rate`,`missed_deadlines`,`csat`,`survey_answers`]},{title:`table.time`,columns:[`signed_in_time`,`busy_time`,`available_time`,`not_ready_time`,`occupancy`,`concurrency`,`capacity_utilization`]},H],breakdowns:[`not_ready_reasons`,`dispositions`]},bots:{filters:[`unit`,`service`,`channel`,`bot`],groups:[`bot`],tilesFromTable:!0,activity:[`bot_conversations`,`bot_messages`],tiles:[`bot_conversations`,`bot_containment`,`bot_contained`,`bot_handovers`,`bot_messages`,`csat`],volume:{title:`chart.bots`,bars:[`bot_contained`,`bot_handovers`]},trends:[`bot_containment`,`bot_conversations`],tables:[{title:`table.bots`,columns:[`bot_conversations`,`bot_contained`,`bot_handovers`,`bot_containment`,`bot_messages`,`csat`,`survey_answers`]}],breakdowns:[`bot_results`,`survey_scores`,`bot_lookups`]},channels:{filters:V,groups:[`channel`],activity:[`started`,`closed`,`offered`,`customer_messages`,`inbox_replies`,`inbox_late`],tiles:[`started`,`service_level`,`first_response_time`,`response_time`,`resolution_time`,`csat`],volume:{title:`chart.started`,bars:[`started`],more:[`closed`]},trends:[`first_response_time`,`response_time`,`resolution_time`,`service_level`],tables:[{title:`table.channels`,columns:[`started`,`customer_messages`,`agent_messages`,`service_level`,`first_response_time`,`response_time`,`resolution_time`,`csat`],bars:!0},H],breakdowns:[]},satisfaction:{filters:[...V,`agent`,`tag`],groups:[`queue`,`agent`,`channel`,`service`],activity:[`closed`],tiles:[`csat`,`mean_score`,`survey_answers`,`survey_satisfied`,`survey_response_rate`,`closed`],trends:[`csat`,`mean_score`,`survey_response_rate`],tables:[{title:`table.satisfaction`,columns:[`csat`,`mean_score`,`survey_answers`,`survey_response_rate`],bars:!0}],breakdowns:[`survey_scores`,`dispositions`]},tags:{filters:[...V,`tag`,`missed_deadline`],groups:[`tag`,`missed_deadline`],activity:[`closed`],tiles:[`closed`,`average_wait`,`response_time`,`aht`,`resolution_time`,`csat`],trends:[],tables:[{title:`table.tags`,columns:[`closed`,`average_wait`,`first_response_time`,`response_time`,`aht`,`resolution_time`,`csat`,`survey_answers`],bars:!0}],breakdowns:[`dispositions`]}}
,U=da
,eo=e=>e?Object.keys(da):[`agents`,`satisfaction`]
,to=[`5`,`10`,`15`,`20`,`30`,`45`,`60`,`90`,`120`,`180`,`300`,`600`]
,W=(e,t)=>e.find(e=>e===t)??e[0]
,no=e=>U[e].tiles.includes(`service_level`)
;function ro({from:e,to:t}){return!dr(e)||!dr(t)?`dates`:t<e?`reversed`:L(e,t)>1100?`long`:null}
function io(e,t){let n=W(eo(t.isSupervisor),e.tab)
,r=e.zone??t.zone
,i=oi(t.now,ii(r)?r:`UTC`).date
,{from:a=e.to,to:o=i}=e
,s=a?`custom`:W([`7d`,...ui],e.range)
,c={from:a??i,to:o,back:{days:1}}
,l=a?ro(c):null
,u=s===`custom`?l?c:ea(c.from,o):di(s,i)
,d=U[n].filters.filter(n=>e[n]&&(t.isSupervisor||n!==`agent`))
;return{tab:n,preset:s,range:u,zone:r,step:W([oa(u),...aa(u)],e.step),group:W(t.isSupervisor?U[n].groups:[`agent`,...U[n].groups],e.by),time:W([`clock`,`business`],e.time),threshold:no(n)?W([``,...to],e.service_level):``,filters:Object.fromEntries(d.map(t=>[t,e[t]])),error:ii(r)?l:`zone`}}
var G=({range:e,zone:t,time:n,threshold:r,filters:i})=>({from:e.from,to:e.to,zone:t,time:n,service_level:Number(r)||void 0,...i})
,K=e=>Object.entries(e).flatMap(([e,t])=>t?`${encodeURIComponent(e)}=${encodeURIComponent(t)}`:[]).join(`&`)
,ao=`name`
;function oo(e,t,n){let r=n.startsWith(`-`)?-1:1
,i=n.replace(/^-/,``)
,a=t.findIndex(e=>e.key===i)
;return i===`name`?[...e].sort((e,t)=>r*e.name.localeCompare(t.name,void 0,{numeric:!0})):[...e].sort((e,t)=>{let[n,i]=[e.cells[a]?.value??null,t.cells[a]?.value??null]
;return n===null||i===null?Number(n===null)-Number(i===null):r*(n-i)})}
var so=e=>e.filter(e=>e!==`none`).join()===`other`
;function q(e){let t=`name.${e}`
;return sn(t)?D(t):w(e)}
var co=[`none`,`other`,`no_answer`,`external_work`]
,lo=e=>co.includes(e)?q(e):w(e)
,uo=e=>sn(`name.result.${e}`)?q(`result.${e}`):lo(e)
,es=e=>q(`lookup.${e}`)
,ts={unit:e=>w(e,h.value?.units.find(({unit:t})=>t===e)?.title),service:s,queue:tn,channel:e=>e===`web`&&!n(e)?q(e):nt(e),agent:i,bot:e=>w(e,i(e)),tag:o,missed_deadline:q}
,J=(e,t)=>ts[e](t)
;function ns(e,t){let{units:n=[],services:r=[],queues:i=[],channels:a=[],agents:o=[],tags:s=[]}=h.value??{}
,c=e=>!t||(`unit`in e?e.unit===t:e.units.includes(t))
;return{unit:()=>n.map(e=>e.unit),service:()=>r.filter(c).map(e=>e.service),queue:()=>i.filter(c).map(e=>e.queue),channel:()=>[`web`,...a.map(e=>e.channel)],agent:()=>o.filter(c).map(e=>e.agent),bot:()=>[],tag:()=>s.filter(c).map(e=>e.tag),missed_deadline:()=>[]}[e]()}
function Y({definition:e,onClick:n,children:r}){let i=t()
,[a,o]=le(!1)
,s=()=>o(!0)
,c=()=>o(!1)
,l=_({isOpen:a,side:`above`,gap:0})
;return ot(()=>{if(!a)return;let e=new AbortController
;return addEventListener(`keydown`,({key:e})=>e===`Escape`&&c(),{signal:e.signal}),addEventListener(`scroll`,l.place,{signal:e.signal,capture:!0}),()=>e.abort()},[a]),!e&&!n?b(C,{children:r}):b(`span`,{onPointerEnter:s,onPointerLeave:c,children:[b(`button`,{ref:l.anchor,type:`button`,class:`term ${n?`sorts`:``}`,"aria-describedby":e&&i,onFocus:s,onBlur:c,onClick:n??s,children:r}),e&&b(`span`,{ref:l.box,id:i,role:`tooltip`,popover:`manual`,children:e})]})}
function rs({title:e,definition:n,note:r,controls:i,half:a,children:o}){let s=t()
;return b(`section`,{class:`report-card ${a?`half`:``}`,"aria-labelledby":s,children:[b(`header`,{children:[b(`h2`,{id:s,children:b(Y,{definition:n,children:e})}),b(`p`,{class:`grow soft small-text`,children:r}),i]}),o]})}
function X({label:e,value:t,options:n,onChange:r,isActive:i}){return b(`select`,{class:`field ${i?`active`:``}`,"aria-label":e,title:e,value:t,onChange:({currentTarget:e})=>r(e.value),children:n.map(([e,t])=>b(`option`,{value:e,children:t},e))})}
function is({label:e,value:n,options:r,onChange:i}){let a=t()
;return b(`fieldset`,{class:`switch`,"aria-label":e,children:r.map(([e,t])=>b(`label`,{children:[b(`input`,{type:`radio`,name:a,checked:e===n,onChange:()=>i(e)}),t]},e))})}
var as=100
;function os({cell:{text:e,href:t,heat:n},children:r=e}){return b(t?`a`:`span`,{class:`value ${n??``}`,href:t,children:[n&&b(ee,{size:`small`}),r,n&&b(`span`,{class:`unseen`,children:[`, `,D(`target.missed`)]})]})}
function ss({label:e,name:t,columns:n,rows:r,total:i,sort:a,bars:o}){let[s,l]=le(as)
,u=a?oo(r,n,a.order):r
,d=r.reduce((e,{cells:t})=>Math.max(e,t[0]?.value??0),1)
,f=e=>e.map((e,t)=>b(`td`,{"data-metric":n[t]?.key,children:b(os,{cell:e})},t))
,p=({key:e,title:t,definition:n})=>{let r=a?.order===e?`ascending`:a?.order===`-${e}`?`descending`:void 0
;return b(`th`,{scope:`col`,"aria-sort":r,children:b(Y,{definition:n,onClick:a&&(()=>a.onOrder(function(e,t){let[n,r]=t===`name`?[t,`-${t}`]:[`-${t}`,t]
;return e===n?r:n}(a.order,e))),children:[t,r&&b(c,{size:`small`})]})},e)}
;return b(`div`,{class:`scroller`,role:`group`,"aria-label":e,tabIndex:0,children:[b(`table`,{class:o?`with-bars`:``,children:[b(`thead`,{children:b(`tr`,{children:[p({key:ao,title:t}),o&&b(`td`,{}),n.map(p)]})}),b(`tbody`,{children:u.slice(0,s).map(e=>b(`tr`,{"data-id":e.key,children:[b(`th`,{scope:`row`,children:b(`bdi`,{children:e.href?b(`a`,{href:e.href,children:e.name}):e.name})}),o&&b(`td`,{class:`bar`,children:b(`span`,{style:{width:`${(e.cells[0]?.value??0)/d*100}%`}})}),f(e.cells)]},e.key))}),i&&b(`tfoot`,{children:b(`tr`,{children:[b(`th`,{scope:`row`,children:D(`table.total`)}),o&&b(`td`,{}),f(i)]})})]}),r.length>s&&b(x,{small:!0,class:`more`,onClick:()=>l(s+as),children:D(`table.more`,{count:r.length-s})})]})}
var Z=`target`
;function cs({view:e,layout:t,half:n}){let{selection:i,table:a}=e.data
,{group:o}=i
,{groups:s,filters:c}=e.tab
,l=D(o===`tag`?`table.tagged`:t.title)
,u=t.columns.filter(e=>e!==`turned_away`||o!==`queue`)
,d=a.rows.some(t=>e.targetOf(t)!==null)
,f=u.flatMap(e=>e===`service_level`&&d?[e,Z]:[e])
,p=a.rows.filter(e=>u.some(t=>e.metrics[t])).map(t=>{let{id:n=``}=t
,r=c.includes(o)&&a.rows.length>1
;return{key:n,name:t.name?w(n,t.name):J(o,n),href:r?`?${K({...T.value,[o]:n})}`:void 0,cells:f.map(r=>r===Z?us(e,t):e.cell(r,t,ls(e,n),e.targetOf(t)))}})
,m=f.map(t=>t===Z?{value:null,text:``}:e.cell(t,a.total,{of:o}))
,h=[...f,ao].flatMap(e=>[`-${e}`,e])
,g=t===e.tab.tables[0]?`sort`:`sort${e.tab.tables.indexOf(t)+1}`
,_=t.title===`table.time`&&[`service`,`queue`,`channel`].some(e=>e in i.filters)
,v=!e.tab.tilesFromTable&&!i.filters[o]
,ee=[(o===`tag`||o===`missed_deadline`)&&D(`table.overlap`),v&&(o===`queue`||o===`agent`||o===`tag`)&&D(`table.without.${o}`)]
;return b(rs,{title:l,half:n,note:ee.filter(Boolean).join(` `),controls:s.length>1&&b(is,{label:D(`by`),value:W([o,...s],T.value.by),options:s.map(e=>[e,D(`one.${e}`)]),onChange:e=>r({by:e})}),children:p.length?b(ss,{label:l,name:D(`one.${o}`),columns:f.map(t=>t===Z?{key:t,title:D(Z)}:e.column(t)),rows:p,total:p.length>1?m:void 0,sort:{order:W(h,T.value[g]),onOrder:e=>r({[g]:e})},bars:t.bars}):b(`p`,{children:D(_?`table.noTime`:`table.empty`)})})}
function ls({data:{selection:e}},t){let n=e.group===`tag`?e.filters.tag?.split(`,`)??[]:[]
;return{[e.group]:[...new Set([...n,t])].join()}}
function us(e,t){let n=e.targetOf(t)
;if(n===null)return{value:n,text:``};let r=A(t.service_level_ms??null,`duration`)
;return{value:n,text:D(`target.within`,{target:tr(n,`ratio`),time:r})}}
var ds={up:[`service_level`,`csat`,`mean_score`,`survey_response_rate`,`acceptance_rate`,`bot_containment`],down:[`asa`,`average_wait`,`longest_wait`,`abandon_rate`,`aht`,`first_response_time`,`response_time`,`resolution_time`]}
;function ec({view:e}){return b(`dl`,{class:`report-tiles`,children:e.tab.tiles.map(t=>b(nc,{view:e,metric:t},t))})}
var tc=e=>e.split(/( \D+)/).map((e,t)=>t%2?b(`small`,{children:e},t):e)
;function nc({view:e,metric:t}){let{title:n,definition:r}=e.column(t)
,i=e.cell(t,e.data.total,e.totalScope)
,a=e.kind(t)
,o=t===`service_level`&&e.target!==null&&tr(e.target,a)
;return b(`div`,{class:i.heat,"data-metric":t,children:[b(`dt`,{children:b(Y,{definition:r,children:n})}),b(`dd`,{class:`big`,children:b(os,{cell:i,children:a===`duration`?b(`span`,{children:tc(i.text)}):i.text})}),b(`dd`,{children:b(rc,{metric:t,current:i.value,previous:e.data.previousTotal?.metrics[t]??null,kind:a})}),o&&b(`dd`,{children:D(i.heat?`target.below`:`target.is`,{target:o})})]})}
function rc({metric:e,current:t,previous:n,kind:r}){if(n===null||n===0&&r===`count`&&t!==0)return b(C,{children:D(`change.none`)});let{direction:i,amount:a=``,isPoints:o}=nr(t,n,r)??{}
;if(i===`same`)return b(C,{children:D(`change.same`)});let s=i&&function(e,t){return ds[t].includes(e)?`better`:ds[t===`up`?`down`:`up`].includes(e)?`worse`:void 0}(e,i)
;return b(C,{children:[i&&b(`b`,{class:s,title:s&&D(`change.${s}`),children:[b(`span`,{"aria-hidden":`true`,children:i===`up`?`↑`:`↓`}),b(`span`,{class:`unseen`,children:D(`change.${i}`)}),` `,o?D(`change.points`,{amount:a}):a,s&&b(`span`,{class:`unseen`,children:[` (`,D(`change.${s}`),`)`]})]}),` `,D(`change.from`,{value:A(n,r)})]})}
var ic=S(async()=>(await a(async()=>{let{Unanswered:e}=await import(`./parts-Unanswered.js`)
;return{Unanswered:e}},__vite__mapDeps([7,2,3,8]),import.meta.url)).Unanswered)
,ac=S(async()=>(await a(async()=>{let{Inbox:e}=await import(`./parts-Inbox.js`)
;return{Inbox:e}},__vite__mapDeps([9,2,3]),import.meta.url)).Inbox)
,oc=S(async()=>(await a(async()=>{let{Comments:e}=await import(`./parts-Comments.js`)
;return{Comments:e}},__vite__mapDeps([10,2,3,11]),import.meta.url)).Comments)
,sc=9e5
,cc=({total:e})=>H.columns.some(t=>e.metrics[t])
;function lc({view:e,isBusy:t}){let{data:n,tab:r}=e
,i=!r.activity.some(e=>n.total.metrics[e])
;return b(`div`,{class:`report-body`,"aria-busy":t,children:[b(dc,{data:n}),n.selection.tab===`overview`&&(de()||cc(n))&&b(ac,{view:e}),i?b(Q,{title:D(`empty.title`),text:D(n.selection.tab===`bots`?`empty.bots`:`empty.text`)}):b(uc,{view:e},n.selection.tab)]})}
function uc({view:e}){let{volume:t,trends:n,heatMap:r,tables:i,breakdowns:a}=e.tab
,o=n.length&&!t?1:0
,s=a.slice(o).filter(e=>!e.startsWith(`bot_`))
,{selection:c,total:l}=e.data
,u=c.tab===`satisfaction`
;return b(C,{children:[c.tab===`bots`&&b(C,{children:[b(E,{view:e,metric:`bot_results`,half:!1}),b(`p`,{class:`report-notice`,children:D(`bots.closed`,{closed:e.cell(`bot_conversations`,l,e.totalScope).text})})]}),b(ec,{view:e}),t&&b(an,{view:e,volume:t}),n.length>0&&b(rn,{view:e}),a.slice(0,o).map(t=>b(E,{view:e,metric:t,half:!0},t)),r&&b(nn,{view:e,metrics:r}),i.filter(t=>t!==H||cc(e.data)).map(t=>b(cs,{view:e,layout:t,half:u},t.title)),s.map(t=>b(E,{view:e,metric:t,half:u||s.length>1},t)),Object.keys(l.breakdowns.bot_lookups??{}).length>0&&b(C,{children:[b(E,{view:e,metric:`bot_lookups`,half:!1}),b(ic,{selection:c})]}),c.tab===`satisfaction`&&!!l.metrics.survey_answers&&b(oc,{selection:c},K(G(c)))]})}
function dc({data:{selection:e,previous:t,series:n,now:r}}){let{range:i,zone:a}=e
,o=rr(i,a)
,s=n.as_of?Date.parse(n.as_of):null
,c=s===null?``:ir(s,a)
,l=Date.parse(n.to)
,u=s!==null&&s<l&&r-s>sc
;return b(C,{children:[b(`p`,{class:`report-period soft small-text`,children:[b(`span`,{children:t?D(`period.compared`,{period:o,previous:rr(t,a)}):o}),b(`span`,{children:[c&&D(`period.asOf`,{time:c}),` `,ca(Date.parse(n.from),l,r)&&D(`period.provisional`)]})]}),n.backfilling&&b(`p`,{class:`report-notice`,children:D(`backfilling`)}),u&&b(`p`,{class:`report-notice`,children:D(`delayed`,{time:c})})]})}
function Q({title:e,text:t,children:n}){return b(`div`,{class:`report-state`,role:`status`,children:[b(`h2`,{children:e}),b(`p`,{children:t}),n]})}
var el=`average_wait`
,tl=e=>e.includes(`longest_wait`)?[...e,el]:e
;function nl(e){let{metrics:t}=e
;return t.longest_wait===0&&(t[el]??null)===null?{...e,metrics:{...t,longest_wait:null}}:e}
var rl=e=>({...e,total:nl(e.total),rows:e.rows.map(nl)})
,il=6e4
;async function al(e,t){let{range:n,zone:r,step:i,group:a}=e
,{tiles:o,activity:s,volume:c,trends:l,tables:u,breakdowns:d,heatMap:p,tilesFromTable:m}=U[e.tab]
,h=na(n,t,r)
,g=(t,n)=>{let r={...G(e),...n,metrics:[...new Set(tl(t))].join()}
;return f(`GET /v1/statistics`,{query:r,timeoutMs:il}).then(rl)}
,_=[...o,...s,...d]
,v=[...l,...c?.bars??[],...c?.more??[]]
,ee=u.length?{of:a}:{of:a,service:``,channel:``}
,[y,b,x,te,ne]=await Promise.all([g([..._,...u.flatMap(({columns:e})=>e)],ee),g([..._,...v],{step:i}),h?g([...o,...l],{...h,step:i}):null,h&&m?g(o,{...h,of:a}):null,p?g(p,{step:`weekday_hour`}):null])
,[re,ie]=m?[y.total,te?.total]:[b.total,x?.total]
;return{selection:e,now:t,previous:h,table:y,series:b,previousSeries:x,weekdays:ne,total:re,previousTotal:ie}}
var ol=[`conversations`,`participants`,`intervals`,`chat_session_fact`]
,sl={csv:`CSV`,parquet:`Parquet`}
;async function cl(e,t){let n=()=>Promise.reject(new et(0))
,r={Authorization:`Bearer ${ue.peek()?.token}`}
,i=await fetch(new URL(e,ct),{headers:r}).catch(n)
;if(!i.ok)throw new et(i.status,await i.json().catch(()=>null));let a=URL.createObjectURL(await i.blob().catch(n))
;Object.assign(document.createElement(`a`),{href:a,download:t}).click(),setTimeout(()=>URL.revokeObjectURL(a),6e4)
}
function ll({selection:t,run:n}){let{range:r,zone:i,group:a,step:o,filters:s}=t
,c=(e,t,i,a)=>b(`div`,{class:`row`,children:[b(`span`,{class:`grow`,children:e}),Object.entries(sl).map(([o,s])=>{let c=`${i}?${K({...a,format:o,bom:o===`csv`?`true`:``})}`
,l=()=>cl(c,`${t}_${r.from}_${r.to}.${o}`)
;return b(x,{small:!0,"aria-label":`${e}: ${s}`,onClick:()=>n(l),children:s},o)})]},t)
,u=(e,n,r)=>c(e,`report-by-${n}`,`v1/statistics`,{...G(t),...r})
,d={from:r.from,to:r.to,zone:i,unit:s.unit}
;return b(l,{label:D(`download`),icon:te,worded:!0,children:[b(`p`,{children:D(`download.report`)}),u(D(`download.table`,{dimension:D(`one.${a}`)}),a,{of:a}),u(D(`download.series`),o,{step:o}),e.value&&b(`p`,{children:D(`download.datasets`)}),e.value&&ol.map(e=>c(D(`download.${e}`),e,`v1/statistics/export`,{...d,dataset:e}))]})}
var $=e=>r(e,{step:!0})
,ul=[Intl.DateTimeFormat().resolvedOptions().timeZone,`UTC`,...Intl.supportedValuesOf(`timeZone`)]
;function dl({selection:e,defaultZone:t}){let{tab:n,zone:r,time:i,threshold:a,filters:o}=e
,s=new Set([t,...ul,r])
;return b(`div`,{class:`report-filters`,role:`group`,"aria-label":D(`filters`),children:[b(eu,{selection:e}),U[n].filters.map(e=>b(tu,{dimension:e,filters:o},e)),Object.keys(o).length>0&&b(x,{small:!0,bare:!0,onClick:()=>$(Object.fromEntries(la.map(e=>[e,``]))),children:D(`filters.clear`)}),b(`span`,{class:`grow`}),no(n)&&(n===`queues`||a)&&b(X,{label:D(`threshold`),value:a,isActive:a!==``,options:[[``,D(`threshold.configured`)],...to.map(e=>[e,D(`threshold.within`,{time:A(e*1e3,`duration`)})])],onChange:e=>$({service_level:e})}),b(X,{label:D(`zone`),value:r,options:[...s].map(e=>[e,e.replaceAll(`_`,` `)]),onChange:e=>$({zone:e})}),b(is,{label:D(`time`),value:i,options:[[`clock`,D(`time.clock`)],[`business`,D(`time.business`)]],onChange:e=>$({time:e})})]})}
function eu({selection:{preset:e,range:t}}){let n={range:``,from:t.from,to:t.to}
,i=e=>b(`input`,{type:`date`,class:`field`,"aria-label":D(`range.${e}`),value:t[e],onChange:({currentTarget:{value:t}})=>dr(t)&&r({...n,[e]:t})})
;return b(C,{children:[b(X,{label:D(`range`),value:e,options:[...ui,`custom`].map(e=>[e,D(`range.${e}`)]),onChange:e=>$(e===`custom`?n:{range:e,from:``,to:``,step:``})}),e===`custom`&&[i(`from`),i(`to`)]]})}
function tu({dimension:t,filters:n}){let r=n[t]??``
,i=t===`agent`&&!e.value?[]:ns(t,n.unit)
;if(t===`agent`&&e.value&&u.value){let e=i.map(e=>({value:e,label:J(t,e),hint:e}))
;return b(ut,{label:D(`one.agent`),choices:e,chosen:J(t,r),unit:n.unit,onChange:e=>$({agent:e})})}if(!r&&i.length<(t===`tag`?1:2))return null;let a=[...new Set([...i,r])].flatMap(e=>e?[[e,J(t,e)]]:[])
;return a.sort(([,e],[,t])=>e.localeCompare(t)),b(X,{label:D(`one.${t}`),value:r,isActive:r!==``,options:[[``,D(`all.${t}`)],...a],onChange:e=>$({[t]:e})})}
var nu={count:`count`,milliseconds:`duration`,ratio:`ratio`,number:`decimal`}
,ru={abandon_rate:`abandoned`,transfer_rate:`transfers`}
,iu=class{constructor(e,t){this.data=e,this.tab=U[e.selection.tab],this.metrics=new Map([...t.metrics,...t.breakdowns].map(e=>[e.name,e])),this.target=st(e.table.rows.map(e=>this.targetOf(e))),this.totalScope=this.tab.tilesFromTable?{of:e.selection.group}:{}
}
targetOf({service_level_target:e}){return e===void 0||this.data.selection.threshold?null:e/100}
kind(e){return nu[this.metrics.get(e)?.unit??`number`]}
column(e){let t=ln(e)||this.metrics.get(e)?.definition
;return{key:e,title:D(`metric.${e}`),definition:t}}
cell(e,t,n,r=this.target){let i=t?.metrics[e]??null
;return{...this.linked(e,i,n),heat:e===`service_level`?se(i,r):``}}
linked(e,t,n){let r=this.kind(e)
,i=ru[e]
,a=t!==null&&(t>0||r!==`count`&&!i)
,o=D(`metric.${e}`)
,s={metric:i??e,label:o,...G(this.data.selection),...n}
,c=a&&this.metrics.get(e)?.drill_down
;return{value:t,text:A(t,r),href:c?`${g({view:`all`})}&${K(s)}`:void 0}}
part(e,t,n){let r=`${D(`metric.${e}`)}: ${n}`
;return this.linked(e,this.data.total.breakdowns[e]?.[t]??0,{...this.totalScope,part:t,label:r})}
}
,au=6e4
,ou=1e4
,su=31
;function cu(){let e=ue.value
;return e?b(lu,{who:e},e.agent):b(re,{})}
function lu({who:e}){let t=p(()=>new en(e,{store:new ce(`sessionStorage`,`holdfast.reports.`),onFrame:()=>{},onConnect:()=>void m()}),[])
;ot(()=>(t.start(),()=>t.stop()),[]);
let n=ne(!1)
,r=it(()=>du(n,f(`GET /v1/statistics/metrics`,{})),``)
;return b(ie,{page:`reports`,socket:t,children:b(`main`,{class:`reports`,onClick:uu,children:r.data.value?b(td,{catalog:r.data.value}):b(C,{children:[b(`h1`,{children:D(`title`)}),r.problem.value?b(id,{problem:r.problem.value}):b(nd,{isRetrying:n.value})]})})})}
function uu(e){let t=e.target.closest(`a`)?.getAttribute(`href`)
;if(!t?.startsWith(`?`)||e.ctrlKey||e.metaKey||e.shiftKey)return;e.preventDefault();
let n=Object.keys(T.value).map(e=>[e,``])
;r(Object.fromEntries([...n,...new URLSearchParams(t)]),{step:!0})
}
async function du(e,t){try{let n=await t
;return e.value=!1,n}catch(t){throw e.value=t instanceof et&&t.retryable,t}}
function ed(e){let t=ne(!1)
,[n,r]=le(0)
,{data:i,problem:a}=it(async()=>e.error?null:du(t,al(e,oe.now())),JSON.stringify(e),n)
,o=ae(null)
;return(i.value||a.value)&&(o.current=i.value),ot(()=>{let{series:n,now:a=0}=i.value??{}
,o=n&&Date.parse(n.to)>a-864e5
,s=L(e.range.from,e.range.to)<=su
;if(!n?.backfilling&&!(o&&s))return;let c=setInterval(()=>document.hidden||t.peek()||r(e=>e+1),n?.backfilling&&s?ou:au)
;return()=>clearInterval(c)},[i.value]),{loaded:o.current,isBusy:!i.value,problem:a.value,isRetrying:t.value}}
function td({catalog:t}){let n=io(T.value,{zone:t.zone,now:oe.now(),isSupervisor:e.value})
,{loaded:r,isBusy:i,problem:a,isRetrying:o}=ed(n)
,s=tt(rd)
,c=()=>n.error?b(Q,{title:D(`error.title`),text:D(`error.${n.error}`,{count:z})}):a?b(id,{problem:a}):r?b(lc,{view:new iu(r,t),isBusy:i}):b(nd,{isRetrying:o})
,l=[r&&o&&D(`retrying`),s.error.value&&D(`download.failed`,{reason:s.error.value})]
;return b(C,{children:[b(`header`,{children:[b(`h1`,{children:D(`title`)}),b(`nav`,{class:`report-tabs`,"aria-label":D(`title`),children:eo(e.value).map(t=>b(`a`,{href:`?${K({...T.value,tab:t})}`,"aria-current":t===n.tab?`page`:void 0,children:D(t===`agents`&&!e.value?`tab.own`:`tab.${t}`)},t))}),b(`span`,{class:`soft`,role:`status`,children:s.busy.value&&D(`download.busy`)}),t.sample&&b(`span`,{class:`chip`,children:D(`sample`)}),!n.error&&b(ll,{selection:n,run:s.run})]}),b(dl,{selection:n,defaultZone:t.zone}),l.some(Boolean)&&b(`p`,{class:`report-notice`,role:`alert`,children:l.filter(Boolean).join(` `)}),c()]})}
function nd({isRetrying:e}){return b(`p`,{class:`report-state`,role:`status`,children:D(e?`retrying`:`loading`)})}
function rd(e){return e.status===403?D(`error.forbidden`):e.code===`malformed_query`?D(`error.query`,{detail:dt(e.detail??``)}):rt(e)}
function id({problem:e}){return e.code===`level_too_low`?b(Q,{title:D(`level.title`),text:D(`level.text`)}):b(Q,{title:D(`error.title`),text:rd(e.details),children:location.search&&b(`a`,{href:`?`,children:D(`error.reset`)})})}
export{sr as C,D,lr as E,tr as S,A as T,aa as _,Y as a,ir as b,lo as c,G as d,W as f,ca as g,to as h,rs as i,uo as l,H as m,ss as n,es as o,K as p,X as r,J as s,cu as t,so as u,ci as v,cr as w,ar as x,or as y};