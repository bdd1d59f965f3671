const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./charts-Breakdown.js`,`./Chart.js`,`./shared.js`,`./shared.css`,`./scales.js`,`./charts-HeatMap.js`,`./charts-Trends.js`,`./parts-Unanswered.js`,`./Unanswered.css`,`./parts-Inbox.js`,`./parts-Comments.js`,`./Comments.css`]))=>i.map(i=>d[i])
;import{$n as e,An as t,B as n,C as r,Cn as i,Dn as a,Dr as o,Er as s,F as c,Gn as l,Gr as u,H as d,Hr as f,In as p,J as m,Kr as h,L as g,Mr as _,Nn as ee,Nt as v,On as te,Pt as ne,Sn as re,U as ie,Wn as y,Wr as b,_n as ae,at as oe,d as se,et as x,f as ce,fr as le,gn as S,gt as ue,it as de,kr as et,lr as C,nr as tt,pn as nt,pr as w,qr as T,rr as rt,rt as it,tr as at,u as ot,ur as st,w as E,xn as ct,y as lt,zn as ut,zr as dt}from"./shared.js";var D=x(async()=>(await s(async()=>{let{Breakdown:e}=await import(`./charts-Breakdown.js`)
;return{Breakdown:e}},__vite__mapDeps([0,1,2,3,4]),import.meta.url)).Breakdown)
,en=x(async()=>(await s(async()=>{let{HeatMap:e}=await import(`./charts-HeatMap.js`)
;return{HeatMap:e}},__vite__mapDeps([5,2,3,4]),import.meta.url)).HeatMap)
,tn=x(async()=>(await s(async()=>{let{Trend:e}=await import(`./charts-Trends.js`)
;return{Trend:e}},__vite__mapDeps([6,2,3,1,4]),import.meta.url)).Trend)
,nn=x(async()=>(await s(async()=>{let{Volume:e}=await import(`./charts-Trends.js`)
;return{Volume:e}},__vite__mapDeps([6,2,3,1,4]),import.meta.url)).Volume)
,rn={title:`Reports`,sample:`Sample data`,"tab.overview":`Overview`,"tab.queues":`Queues`,"tab.agents":`Agents`,"tab.own":`My figures`,"tab.bots":`Bots`,"tab.channels":`Channels`,"tab.satisfaction":`Satisfaction`,"tab.tags":`Tags`,filters:`Filters`,"filters.clear":`Clear filters`,range:`Period`,"range.today":`Today`,"range.yesterday":`Yesterday`,"range.7d":`Last 7 days`,"range.30d":`Last 30 days`,"range.90d":`Last 90 days`,"range.week":`This week`,"range.last_week":`Last week`,"range.month":`This month`,"range.last_month":`Last month`,"range.year":`This year`,"range.custom":`Custom period`,"range.from":`First day`,"range.to":`Last day`,zone:`Time zone`,time:`Time basis`,"time.clock":`Clock time`,"time.business":`Business hours`,step:`Interval`,"step.15m":`By 15 minutes`,"step.hour":`By hour`,"step.day":`By day`,"step.week":`By week`,"step.month":`By month`,threshold:`Service level threshold`,"threshold.configured":`Configured threshold`,"threshold.within":`Answered within {time}`,by:`Group by`,"one.unit":`Unit`,"one.service":`Service`,"one.queue":`Queue`,"one.channel":`Channel`,"one.agent":`Agent`,"one.bot":`Bot`,"one.tag":`Tag`,"one.missed_deadline":`Missed deadline`,"all.unit":`All units`,"all.service":`All services`,"all.queue":`All queues`,"all.channel":`All channels`,"all.agent":`All agents`,"all.bot":`All bots`,"all.tag":`All tags`,"all.missed_deadline":`All deadlines`,"name.web":`Web chat`,"name.none":`None`,"name.other":`Other`,"name.first":`First reply`,"name.next":`Next reply`,"name.idle":`Inactivity`,"name.no_answer":`Missed offers`,"name.external_work":`Work in another system`,"period.compared":`{period}, compared with {previous}.`,"period.asOf":`Data as of {time}.`,"period.provisional":`The last 15 minutes are provisional.`,"change.up":`up`,"change.down":`down`,"change.better":`better`,"change.worse":`worse`,"change.same":`No change`,"change.points":`{amount} pts`,"change.from":`from {value}`,"change.none":`No earlier figure`,target:`Target`,"target.is":`Target {target}`,"target.within":`{target} in {time}`,"target.below":`Below the {target} target`,"target.missed":`below target`,"chart.table":`Table`,"chart.image":`Chart: {title}. The Table button shows its figures.`,"chart.provisional":`provisional`,"chart.metric":`Metric of the trend`,"chart.trend":`Trend`,"chart.previous":`Previous period`,"chart.volume":`Queue volume`,"chart.bots":`Bot outcomes`,"chart.time":`Agent time`,"chart.started":`Volume`,"chart.cumulative":`Cumulative share`,"comments.title":`Survey comments`,"comments.score":`Score {score}`,"comments.loading":`Loading comments…`,"comments.none":`No comments in these ratings.`,"comments.read":{one:`From the newest rating`,other:`From the newest {count} ratings`},"comments.more":`Read older ratings`,"heat.title":`By weekday and hour`,"heat.metric":`Metric of the heat map`,"heat.day":`Day`,"heat.peak":`Highest: {value}, {day} {hour}`,"heat.low":`Lowest: {value}, {day} {hour}`,"part.wait_histogram":`Wait`,"part.dispositions":`Outcome`,"part.survey_scores":`Score`,"part.bot_lookups":`Outcome`,"name.lookup.offered":`Articles offered`,"name.lookup.answered":`Answer generated`,"name.lookup.fallback":`Model failed, articles offered`,"name.lookup.helpful":`Helped`,"name.lookup.not_found":`Nothing found`,"name.lookup.declined":`Model declined`,"name.lookup.rejected":`Did not help`,"unanswered.title":`Unanswered questions`,"unanswered.note":`The latest 200, filtered only by unit, service and channel`,"unanswered.none":`There are none in this period.`,"unanswered.near":`Nearest article: {title}`,"unanswered.far":`No similar article`,"unanswered.open":`Open the conversation`,"unanswered.improve":`Add to this article`,"unanswered.write":`Write an article`,"unanswered.download":`Download questions`,"bots.all":`Includes conversations that are still open.`,"bots.closed":`Containment and handovers below cover closed conversations only ({closed}). Handovers that are still open are missing, so containment is too high until they close.`,"name.result.solved":`Solved`,"name.result.agent":`Handed over by the bot`,"name.result.handed_over":`Handed over after silence`,"part.bot_results":`Result`,"part.not_ready_reasons":`Reason`,"table.total":`Total`,"table.more":`Show more ({count} remaining)`,"table.count":`Count`,"table.duration":`Time`,"table.share":`Share`,"table.noDispositions":`An outcome counts as Other unless its service lists it. An admin can add the codes in the console, in the service’s Outcomes setting.`,"table.empty":`Nothing was recorded in this period.`,"table.queues":`Queue performance`,"table.agents":`Agent performance`,"table.time":`Time by state`,"table.bots":`Bot performance`,"table.channels":`Channel performance`,"table.satisfaction":`Satisfaction in detail`,"table.tags":`Closed conversations`,"table.overlap":`A conversation counts in every row that applies, so rows can add up to more than the total.`,"table.without.queue":`Conversations without a queue count in the tiles, but not in this table.`,"table.without.agent":`Conversations without an agent count in the tiles, but not in this table.`,"table.without.tag":`Conversations without a tag count in the tiles, but not in this table.`,"table.tagged":`Tagged conversations`,"table.noTime":`Agent time belongs to no service, queue or channel. Clear those filters to see it.`,download:`Download`,"download.report":`This report`,"download.table":`{dimension} table`,"download.series":`Over time`,"download.datasets":`Raw data for this period and unit`,"download.conversations":`Conversations`,"download.participants":`Participants`,"download.intervals":`Quarter-hour intervals`,"download.chat_session_fact":`Info Mart chat sessions`,"download.busy":`Preparing the file…`,"download.failed":`The download failed. {reason}`,loading:`Loading the report…`,retrying:`The server cannot provide the report right now. This page keeps trying.`,backfilling:`Earlier conversations are still being added, newest first, so figures may be too low. This page refreshes automatically.`,delayed:`Figures are delayed: nothing after {time} is included. If this continues, tell your administrator.`,"empty.title":`No activity in this period`,"empty.text":`Choose a longer period or fewer filters. New conversations appear within a few minutes.`,"empty.bots":`No customer wrote to a bot. Choose a longer period or fewer filters.`,"level.title":`Reports are not enabled yet`,"level.text":`Ask an administrator to add a [reports] section to the configuration once all nodes are upgraded. Earlier conversations are then included automatically.`,"error.title":`This report cannot be shown`,"error.reset":`Open the default report`,"error.dates":`The link has an invalid date. Choose a period above.`,"error.reversed":`The last day is before the first day. Change one of the dates.`,"error.long":`A report covers at most {count} days. Choose a shorter period.`,"error.zone":`The link has an unknown time zone. Choose a time zone above.`,"error.forbidden":`You do not have access to these figures. Supervisors see their units, and agents see their own work.`,"error.query":`Choose a shorter period or fewer filters. The server reported: {detail}`,"table.inbox":`Inbox`,"inbox.note":`Time in the inbox does not count toward the service level or the handle time.`,"inbox.open":`Open now`,"inbox.unattended":`Unattended now`,"metric.inbox_replies":`Replies`,"metric.replies_in_time":`Replies in time`,"metric.inbox_late":`Missed targets`,"metric.inbox_reply_time":`Reply time`,"metric.started":`Conversations`,"metric.closed":`Closed`,"metric.follow_ups":`Needed follow-up`,"metric.turned_away":`Turned away`,"metric.offered":`Offered`,"metric.answered":`Answered`,"metric.abandoned":`Abandoned`,"metric.timed_out":`Timed out`,"metric.flow_out":`Flow-out`,"metric.service_level":`Service level`,"metric.abandon_rate":`Abandon rate`,"metric.asa":`Speed of answer`,"metric.average_wait":`Average wait`,"metric.longest_wait":`Longest wait`,"metric.time_to_abandon":`Time to abandon`,"metric.first_response_time":`First response`,"metric.agent_first_response_time":`First reply`,"metric.response_time":`Response time`,"metric.resolution_time":`Resolution time`,"metric.missed_deadlines":`Missed deadlines`,"metric.handled":`Handled`,"metric.aht":`Handle time`,"metric.wrap_up_time":`Wrap-up`,"metric.offers_missed":`Offers missed`,"metric.acceptance_rate":`Acceptance rate`,"metric.transfer_rate":`Transfer rate`,"metric.signed_in_time":`Signed in`,"metric.busy_time":`Busy`,"metric.available_time":`Available`,"metric.not_ready_time":`Unavailable`,"metric.occupancy":`Occupancy`,"metric.concurrency":`Concurrency`,"metric.capacity_utilization":`Capacity used`,"metric.bot_conversations":`Bot conversations`,"metric.bot_contained":`Contained`,"metric.bot_handovers":`Handed over`,"metric.bot_containment":`Containment`,"metric.bot_messages":`Bot messages`,"metric.customer_messages":`Customer messages`,"metric.agent_messages":`Agent messages`,"metric.csat":`Satisfaction`,"metric.mean_score":`Mean score`,"metric.survey_answers":`Ratings`,"metric.survey_satisfied":`Satisfied`,"metric.survey_response_rate":`Response rate`,"metric.wait_histogram":`Wait before answer`,"metric.dispositions":`Outcomes`,"metric.survey_scores":`Scores`,"metric.bot_lookups":`Article lookups`,"metric.bot_results":`Bot results`,"metric.not_ready_reasons":`Unavailable by reason`}
,O=o(rn,{de:()=>s(()=>import(`./reports-de.js`),[],import.meta.url)})
,an=e=>e in rn
,on=Object.keys(rn).flatMap(e=>e.match(/^metric\.(.*)/)?.[1]??[])
,sn=o(Object.fromEntries(on.map(e=>[e,``])),{de:()=>s(()=>import(`./reports-definitions-de.js`),[],import.meta.url)})
,cn=6e4
,k=36e5
,ln=new Map
;function un(e,t){let n=`${et.value} ${JSON.stringify(t)}`
;return ln.has(n)||ln.set(n,new e(et.value,t)),ln.get(n)}
var A=(e,t,n={})=>un(Intl.NumberFormat,{minimumFractionDigits:t,maximumFractionDigits:t,...n}).format(e)
;function j(e,t){return e===null?`–`:t===`duration`?m(e/1e3):t===`ratio`?A(e,1,{style:`percent`}):A(e,t===`count`?0:2)}
function dn(e,t){if(t===`ratio`)return A(e,0,{style:`percent`});if(t===`duration`&&e>=cn){let[t,n]=e>=k?[`hours`,k]:[`minutes`,cn]
;return le(`wait.${t}`,{count:A(e/n,0,{maximumFractionDigits:+(e<10*n)})})}return t===`duration`?j(e,t):A(e,0,e<1e4?{}:{notation:`compact`})}
function er(e,t,n){if(e===null||t===null)return null;let r=n===`count`||n===`duration`
,i=e-t
;if(r&&t===0&&i!==0)return null;let a=e=>r?j(e&&e/t,`ratio`):n===`ratio`?A(e*100,1):A(e,2)
,o=a(Math.abs(i))
;return{direction:o===a(0)||j(e,n)===j(t,n)?`same`:i>0?`up`:`down`,amount:o,isPoints:n===`ratio`}}
var M=(e,t)=>un(Intl.DateTimeFormat,{timeZone:e,...t})
,N={day:`numeric`,month:`short`}
;function tr({from:e,to:t},n){return(e.includes(`T`)?M(n,{...N,...w}):M(`UTC`,{...N,year:`numeric`})).formatRange(new Date(e),new Date(t))}
var nr=(e,t)=>M(t,{...N,...w}).format(e)
;function rr(e,t,n,r){if(n===`month`)return M(r,{month:`long`,year:`numeric`}).format(e);if(n===`week`)return M(r,N).formatRange(e,t-1);let i=n===`day`?{}:{...w,timeZoneName:`shortOffset`}
;return M(r,{weekday:`short`,...N,...i}).format(e)}
var ir=e=>M(`UTC`,w).format(e*k)
;function ar(e){let t=M(`UTC`,{hour:`numeric`})
;return t.resolvedOptions().hour12?t.format(e*k):String(e).padStart(2,`0`)}
function or(e,t,n,r){if(t===`month`)return M(n,{month:`short`,year:`numeric`}).format(e);let i=t===`hour`||t===`15m`?M(n,w).format(e):``
;return i&&(r||i!==ir(0))?i:M(n,N).format(e)}
var sr=e=>M(`UTC`,{weekday:`short`}).format(Date.UTC(2024,0,e))
,cr=6e4
,P=864e5
,F=e=>new Date(`${e}T00:00:00Z`)
,I=e=>new Date(e).toISOString().slice(0,10)
,lr=e=>/^[12]\d{3}-\d\d-\d\d$/.test(e)&&!Number.isNaN(+F(e))&&I(+F(e))===e
,L=(e,t)=>I(+F(e)+t*P)
,R=(e,t)=>(+F(t)-F(e))/P+1
,ur=e=>L(e,-((F(e).getUTCDay()+6)%7))
;function z(e,t=0){let n=F(e)
;return I(Date.UTC(n.getUTCFullYear(),n.getUTCMonth()+t,1))}
var dr=e=>L(z(e,1),-1)
,ei=new Map
;function ti(e){let t=`numeric`
,n={year:t,month:t,day:t,hour:t,minute:t}
,r=ei.get(e)??new Intl.DateTimeFormat(`en-US`,{timeZone:e,hourCycle:`h23`,...n})
;return ei.set(e,r),r}
function ni(e){try{return ti(e),/^[a-z]/i.test(e)}catch{return!1}}
function ri(e,t){let n=ti(t).formatToParts(e)
,r=e=>Number(n.find(({type:t})=>t===e)?.value)
;return Date.UTC(r(`year`),r(`month`)-1,r(`day`),r(`hour`),r(`minute`))}
function ii(e,t){let n=ri(e,t)
;return{date:I(n),minutes:n%P/cr}}
function ai(e,t,n){let r=+F(e)+t*cr
,i=e=>r-(ri(e,n)-e)
,a=i(r-P)
;return[a,i(r+P)].find(e=>ri(e,n)===r)??a}
var oi=e=>`${new Date(e).toISOString().slice(0,19)}Z`
,B=1100
,V=e=>t=>({from:L(t,1-e),to:t,back:{days:e}})
,si={today:V(1),yesterday:e=>V(1)(L(e,-1)),"7d":V(7),"30d":V(30),"90d":V(90),week:e=>({from:ur(e),to:e,back:{days:7}}),last_week:e=>V(7)(L(ur(e),-1)),month:e=>({from:z(e),to:e,back:{months:1}}),last_month:e=>ui(z(e,-1),L(z(e),-1)),year:e=>({from:`${e.slice(0,4)}-01-01`,to:e,back:{months:12}})}
,ci=Object.keys(si)
,li=(e,t)=>si[e](t)
;function ui(e,t){let n=R(e,t)
;return{from:e,to:t,back:e===z(e)&&t===dr(t)?{months:Math.round(n/30.44)}:{days:n}}}
function di(e,t){return`days`in t?L(e,-t.days):L(z(e,-t.months),Number(e.slice(8))-1)}
function ea({from:e,to:t,back:n},r,i){let{date:a,minutes:o}=ii(r,i)
;if(a<e)return null;let s={from:di(e,n),to:L(e,-1)}
,c=di(a,n)
;if(a>t||c>s.to)return s;let l=ai(c,Math.max(15,Math.round(o/15)*15),i)
;return{from:oi(ai(s.from,0,i)),to:oi(l)}}
var ta=[`15m`,`hour`,`day`,`week`,`month`]
,na={"15m":[1,0,2],hour:[1,2,14],day:[2,92,366],week:[8,366,B],month:[32,B,B]}
;function ra({from:e,to:t}){let n=R(e,t)
;return ta.filter(e=>n>=na[e][0]&&n<=na[e][2])}
var ia=({from:e,to:t})=>ta.find(n=>R(e,t)<=na[n][1])??`month`
,aa=9e5
,oa=(e,t,n)=>e<=n&&t>n-aa
,sa=[`unit`,`service`,`queue`,`channel`,`agent`,`bot`,`tag`,`missed_deadline`]
,H=[`unit`,`service`,`queue`,`channel`]
,ca={title:`chart.volume`,bars:[`answered`,`timed_out`,`abandoned`],more:[`offered`]}
,U={title:`table.inbox`,columns:[`inbox_replies`,`replies_in_time`,`inbox_late`,`inbox_reply_time`]}
,la={overview:{filters:H,groups:[`queue`],activity:[`started`,`closed`,`offered`,`answered`,`handled`,`inbox_replies`,`inbox_late`],tiles:[`offered`,`service_level`,`asa`,`abandon_rate`,`aht`,`csat`],volume:ca,trends:[`service_level`,`offered`,`asa`,`abandon_rate`,`aht`,`csat`],heatMap:[`offered`,`service_level`,`asa`,`abandoned`],tables:[],breakdowns:[]},queues:{filters:H,groups:[`queue`,`service`],tilesFromTable:!0,activity:[`offered`,`answered`,`abandoned`,`turned_away`,`handled`,`inbox_replies`,`inbox_late`],tiles:[`offered`,`answered`,`service_level`,`asa`,`longest_wait`,`abandon_rate`],trends:[`service_level`,`offered`,`asa`,`longest_wait`,`abandon_rate`,`time_to_abandon`,`first_response_time`],tables:[{title:`table.queues`,columns:[`offered`,`answered`,`abandoned`,`timed_out`,`flow_out`,`turned_away`,`follow_ups`,`service_level`,`asa`,`longest_wait`,`abandon_rate`,`first_response_time`,`aht`,`missed_deadlines`]},U],breakdowns:[`wait_histogram`]},agents:{filters:[...H,`agent`],groups:[`agent`],tilesFromTable:!0,activity:[`handled`,`signed_in_time`,`inbox_replies`,`inbox_late`],tiles:[`handled`,`aht`,`response_time`,`acceptance_rate`,`occupancy`,`csat`],volume:{title:`chart.time`,bars:[`busy_time`,`available_time`,`not_ready_time`]},trends:[`handled`,`aht`,`wrap_up_time`,`response_time`,`acceptance_rate`,`occupancy`],tables:[{title:`table.agents`,columns:[`handled`,`aht`,`wrap_up_time`,`agent_first_response_time`,`response_time`,`acceptance_rate`,`offers_missed`,`transfer_rate`,`missed_deadlines`,`csat`,`survey_answers`]},{title:`table.time`,columns:[`signed_in_time`,`busy_time`,`available_time`,`not_ready_time`,`occupancy`,`concurrency`,`capacity_utilization`]},U],breakdowns:[`not_ready_reasons`,`dispositions`]},bots:{filters:[`unit`,`service`,`channel`,`bot`],groups:[`bot`],tilesFromTable:!0,activity:[`bot_conversations`,`bot_messages`],tiles:[`bot_conversations`,`bot_containment`,`bot_contained`,`bot_handovers`,`bot_messages`,`csat`],volume:{title:`chart.bots`,bars:[`bot_contained`,`bot_handovers`]},trends:[`bot_containment`,`bot_conversations`],tables:[{title:`table.bots`,columns:[`bot_conversations`,`bot_contained`,`bot_handovers`,`bot_containment`,`bot_messages`,`csat`,`survey_answers`]}],breakdowns:[`bot_results`,`survey_scores`,`bot_lookups`]},channels:{filters:H,groups:[`channel`],activity:[`started`,`closed`,`offered`,`customer_messages`,`inbox_replies`,`inbox_late`],tiles:[`started`,`service_level`,`first_response_time`,`response_time`,`resolution_time`,`csat`],volume:{title:`chart.started`,bars:[`started`],more:[`closed`]},trends:[`first_response_time`,`response_time`,`resolution_time`,`service_level`],tables:[{title:`table.channels`,columns:[`started`,`customer_messages`,`agent_messages`,`service_level`,`first_response_time`,`response_time`,`resolution_time`,`csat`],bars:!0},U],breakdowns:[]},satisfaction:{filters:[...H,`agent`,`tag`],groups:[`queue`,`agent`,`channel`,`service`],activity:[`closed`],tiles:[`csat`,`mean_score`,`survey_answers`,`survey_satisfied`,`survey_response_rate`,`closed`],trends:[`csat`,`mean_score`,`survey_response_rate`],tables:[{title:`table.satisfaction`,columns:[`csat`,`mean_score`,`survey_answers`,`survey_response_rate`],bars:!0}],breakdowns:[`survey_scores`,`dispositions`]},tags:{filters:[...H,`tag`,`missed_deadline`],groups:[`tag`,`missed_deadline`],activity:[`closed`],tiles:[`closed`,`average_wait`,`response_time`,`aht`,`resolution_time`,`csat`],trends:[],tables:[{title:`table.tags`,columns:[`closed`,`average_wait`,`first_response_time`,`response_time`,`aht`,`resolution_time`,`csat`,`survey_answers`],bars:!0}],breakdowns:[`dispositions`]}}
,W=la
,ua=e=>e?Object.keys(la):[`agents`,`satisfaction`]
,da=[`5`,`10`,`15`,`20`,`30`,`45`,`60`,`90`,`120`,`180`,`300`,`600`]
,G=(e,t)=>e.find(e=>e===t)??e[0]
,eo=e=>W[e].tiles.includes(`service_level`)
;function to({from:e,to:t}){return!lr(e)||!lr(t)?`dates`:t<e?`reversed`:R(e,t)>1100?`long`:null}
function no(e,t){let n=G(ua(t.isSupervisor),e.tab)
,r=e.zone??t.zone
,i=ii(t.now,ni(r)?r:`UTC`).date
,{from:a=e.to,to:o=i}=e
,s=a?`custom`:G([`7d`,...ci],e.range)
,c={from:a??i,to:o,back:{days:1}}
,l=a?to(c):null
,u=s===`custom`?l?c:ui(c.from,o):li(s,i)
,d=W[n].filters.filter(n=>e[n]&&(t.isSupervisor||n!==`agent`))
;return{tab:n,preset:s,range:u,zone:r,step:G([ia(u),...ra(u)],e.step),group:G(t.isSupervisor?W[n].groups:[`agent`,...W[n].groups],e.by),time:G([`clock`,`business`],e.time),threshold:eo(n)?G([``,...da],e.service_level):``,filters:Object.fromEntries(d.map(t=>[t,e[t]])),error:ni(r)?l:`zone`}}
var K=({range:e,zone:t,time:n,threshold:r,filters:i})=>({from:e.from,to:e.to,zone:t,time:n,service_level:Number(r)||void 0,...i})
,q=e=>Object.entries(e).flatMap(([e,t])=>t?`${encodeURIComponent(e)}=${encodeURIComponent(t)}`:[]).join(`&`)
,ro=`name`
;function io(e,t,n){let r=n.startsWith(`-`)?-1:1
,i=n.replace(/^-/,``)
,a=t.findIndex(e=>e.key===i)
;return i===`name`?[...e].sort((e,t)=>r*e.name.localeCompare(t.name,void 0,{numeric:!0})):[...e].sort((e,t)=>{let[n,i]=[e.cells[a]?.value??null,t.cells[a]?.value??null]
;return n===null||i===null?Number(n===null)-Number(i===null):r*(n-i)})}
var ao=e=>e.filter(e=>e!==`none`).join()===`other`
;function J(e){let t=`name.${e}`
;return an(t)?O(t):C(e)}
var oo=[`none`,`other`,`no_answer`,`external_work`]
,so=e=>oo.includes(e)?J(e):C(e)
,co=e=>an(`name.result.${e}`)?J(`result.${e}`):so(e)
,lo=e=>J(`lookup.${e}`)
,uo={unit:e=>C(e,i.value?.units.find(({unit:t})=>t===e)?.title),service:ee,queue:t,channel:e=>e===`web`&&!ct(e)?J(e):re(e),agent:ae,bot:e=>C(e,ae(e)),tag:p,missed_deadline:J}
,Y=(e,t)=>uo[e](t)
;function es(e,t){let{units:n=[],services:r=[],queues:a=[],channels:o=[],agents:s=[],tags:c=[]}=i.value??{}
,l=e=>!t||(`unit`in e?e.unit===t:e.units.includes(t))
;return{unit:()=>n.map(e=>e.unit),service:()=>r.filter(l).map(e=>e.service),queue:()=>a.filter(l).map(e=>e.queue),channel:()=>[`web`,...o.map(e=>e.channel)],agent:()=>s.filter(l).map(e=>e.agent),bot:()=>[],tag:()=>c.filter(l).map(e=>e.tag),missed_deadline:()=>[]}[e]()}
var ts=8
;function X({definition:e,onClick:t,children:n}){let r=b()
,i=f(null)
,a=f(null)
,[o,s]=u(!1)
,c=()=>s(!0)
,l=()=>s(!1)
;return h(()=>{let e=a.current
;if(!o||!e)return;let t=()=>{let{left:t=0,top:n=0,bottom:r=0}=i.current?.getBoundingClientRect()??{}
,a=n-e.offsetHeight>ts
;e.style.left=`${Math.max(ts,Math.min(t,innerWidth-e.offsetWidth-ts))}px`,e.style.top=`${a?n-e.offsetHeight:r}px`
}
;e.showPopover(),t();
let n=new AbortController
;return addEventListener(`keydown`,({key:e})=>e===`Escape`&&l(),{signal:n.signal}),addEventListener(`scroll`,t,{signal:n.signal,capture:!0}),()=>{n.abort(),e.isConnected&&e.togglePopover(!1)
}},[o,e]),!e&&!t?S(T,{children:n}):S(`span`,{onPointerEnter:c,onPointerLeave:l,children:[S(`button`,{ref:i,type:`button`,class:`term ${t?`sorts`:``}`,"aria-describedby":e&&r,onFocus:c,onBlur:l,onClick:t??c,children:n}),e&&S(`span`,{ref:a,id:r,role:`tooltip`,popover:`manual`,children:e})]})}
function ns({title:e,definition:t,note:n,controls:r,half:i,children:a}){let o=b()
;return S(`section`,{class:`report-card ${i?`half`:``}`,"aria-labelledby":o,children:[S(`header`,{children:[S(`h2`,{id:o,children:S(X,{definition:t,children:e})}),S(`p`,{class:`grow soft small-text`,children:n}),r]}),a]})}
function Z({label:e,value:t,options:n,onChange:r,isActive:i}){return S(`select`,{class:`field ${i?`active`:``}`,"aria-label":e,title:e,value:t,onChange:({currentTarget:e})=>r(e.value),children:n.map(([e,t])=>S(`option`,{value:e,children:t},e))})}
function rs({label:e,value:t,options:n,onChange:r}){let i=b()
;return S(`fieldset`,{class:`switch`,"aria-label":e,children:n.map(([e,n])=>S(`label`,{children:[S(`input`,{type:`radio`,name:i,checked:e===t,onChange:()=>r(e)}),n]},e))})}
var is=100
;function as({cell:{text:e,href:t,heat:n},children:r=e}){return S(t?`a`:`span`,{class:`value ${n??``}`,href:t,children:[n&&S(nt,{size:`small`}),r,n&&S(`span`,{class:`unseen`,children:[`, `,O(`target.missed`)]})]})}
function os({label:e,name:t,columns:n,rows:r,total:i,sort:a,bars:o}){let[s,c]=u(is)
,l=a?io(r,n,a.order):r
,d=r.reduce((e,{cells:t})=>Math.max(e,t[0]?.value??0),1)
,f=e=>e.map((e,t)=>S(`td`,{"data-metric":n[t]?.key,children:S(as,{cell:e})},t))
,p=({key:e,title:t,definition:n})=>{let r=a?.order===e?`ascending`:a?.order===`-${e}`?`descending`:void 0
;return S(`th`,{scope:`col`,"aria-sort":r,children:S(X,{definition:n,onClick:a&&(()=>a.onOrder(function(e,t){let[n,r]=t===`name`?[t,`-${t}`]:[`-${t}`,t]
;return e===n?r:n}(a.order,e))),children:[t,r&&S(v,{size:`small`})]})},e)}
;return S(`div`,{class:`scroller`,role:`group`,"aria-label":e,tabIndex:0,children:[S(`table`,{class:o?`with-bars`:``,children:[S(`thead`,{children:S(`tr`,{children:[p({key:ro,title:t}),o&&S(`td`,{}),n.map(p)]})}),S(`tbody`,{children:l.slice(0,s).map(e=>S(`tr`,{"data-id":e.key,children:[S(`th`,{scope:`row`,children:S(`bdi`,{children:e.href?S(`a`,{href:e.href,children:e.name}):e.name})}),o&&S(`td`,{class:`bar`,children:S(`span`,{style:{width:`${(e.cells[0]?.value??0)/d*100}%`}})}),f(e.cells)]},e.key))}),i&&S(`tfoot`,{children:S(`tr`,{children:[S(`th`,{scope:`row`,children:O(`table.total`)}),o&&S(`td`,{}),f(i)]})})]}),r.length>s&&S(ue,{small:!0,class:`more`,onClick:()=>c(s+is),children:O(`table.more`,{count:r.length-s})})]})}
var Q=`target`
;function ss({view:e,layout:t,half:n}){let{selection:i,table:a}=e.data
,{group:o}=i
,{groups:s,filters:c}=e.tab
,l=O(o===`tag`?`table.tagged`:t.title)
,u=t.columns.filter(e=>e!==`turned_away`||o!==`queue`)
,d=a.rows.some(t=>e.targetOf(t)!==null)
,f=u.flatMap(e=>e===`service_level`&&d?[e,Q]:[e])
,p=a.rows.filter(e=>u.some(t=>e.metrics[t])).map(t=>{let{id:n=``}=t
,r=c.includes(o)&&a.rows.length>1
;return{key:n,name:t.name?C(n,t.name):Y(o,n),href:r?`?${q({...E.value,[o]:n})}`:void 0,cells:f.map(r=>r===Q?ls(e,t):e.cell(r,t,cs(e,n),e.targetOf(t)))}})
,m=f.map(t=>t===Q?{value:null,text:``}:e.cell(t,a.total,{of:o}))
,h=[...f,ro].flatMap(e=>[`-${e}`,e])
,g=t===e.tab.tables[0]?`sort`:`sort${e.tab.tables.indexOf(t)+1}`
,_=t.title===`table.time`&&[`service`,`queue`,`channel`].some(e=>e in i.filters)
,ee=!e.tab.tilesFromTable&&!i.filters[o]
,v=[(o===`tag`||o===`missed_deadline`)&&O(`table.overlap`),ee&&(o===`queue`||o===`agent`||o===`tag`)&&O(`table.without.${o}`)]
;return S(ns,{title:l,half:n,note:v.filter(Boolean).join(` `),controls:s.length>1&&S(rs,{label:O(`by`),value:G([o,...s],E.value.by),options:s.map(e=>[e,O(`one.${e}`)]),onChange:e=>r({by:e})}),children:p.length?S(os,{label:l,name:O(`one.${o}`),columns:f.map(t=>t===Q?{key:t,title:O(Q)}:e.column(t)),rows:p,total:p.length>1?m:void 0,sort:{order:G(h,E.value[g]),onOrder:e=>r({[g]:e})},bars:t.bars}):S(`p`,{children:O(_?`table.noTime`:`table.empty`)})})}
function cs({data:{selection:e}},t){let n=e.group===`tag`?e.filters.tag?.split(`,`)??[]:[]
;return{[e.group]:[...new Set([...n,t])].join()}}
function ls(e,t){let n=e.targetOf(t)
;if(n===null)return{value:n,text:``};let r=j(t.service_level_ms??null,`duration`)
;return{value:n,text:O(`target.within`,{target:dn(n,`ratio`),time:r})}}
var us={up:[`service_level`,`csat`,`mean_score`,`survey_response_rate`,`acceptance_rate`,`bot_containment`],down:[`asa`,`average_wait`,`longest_wait`,`abandon_rate`,`aht`,`first_response_time`,`response_time`,`resolution_time`]}
;function ds({view:e}){return S(`dl`,{class:`report-tiles`,children:e.tab.tiles.map(t=>S(tc,{view:e,metric:t},t))})}
var ec=e=>e.split(/( \D+)/).map((e,t)=>t%2?S(`small`,{children:e},t):e)
;function tc({view:e,metric:t}){let{title:n,definition:r}=e.column(t)
,i=e.cell(t,e.data.total,e.totalScope)
,a=e.kind(t)
,o=t===`service_level`&&e.target!==null&&dn(e.target,a)
;return S(`div`,{class:i.heat,"data-metric":t,children:[S(`dt`,{children:S(X,{definition:r,children:n})}),S(`dd`,{class:`big`,children:S(as,{cell:i,children:a===`duration`?S(`span`,{children:ec(i.text)}):i.text})}),S(`dd`,{children:S(nc,{metric:t,current:i.value,previous:e.data.previousTotal?.metrics[t]??null,kind:a})}),o&&S(`dd`,{children:O(i.heat?`target.below`:`target.is`,{target:o})})]})}
function nc({metric:e,current:t,previous:n,kind:r}){if(n===null||n===0&&r===`count`&&t!==0)return S(T,{children:O(`change.none`)});let{direction:i,amount:a=``,isPoints:o}=er(t,n,r)??{}
;if(i===`same`)return S(T,{children:O(`change.same`)});let s=i&&function(e,t){return us[t].includes(e)?`better`:us[t===`up`?`down`:`up`].includes(e)?`worse`:void 0}(e,i)
;return S(T,{children:[i&&S(`b`,{class:s,title:s&&O(`change.${s}`),children:[S(`span`,{"aria-hidden":`true`,children:i===`up`?`↑`:`↓`}),S(`span`,{class:`unseen`,children:O(`change.${i}`)}),` `,o?O(`change.points`,{amount:a}):a,s&&S(`span`,{class:`unseen`,children:[` (`,O(`change.${s}`),`)`]})]}),` `,O(`change.from`,{value:j(n,r)})]})}
var rc=x(async()=>(await s(async()=>{let{Unanswered:e}=await import(`./parts-Unanswered.js`)
;return{Unanswered:e}},__vite__mapDeps([7,2,3,8]),import.meta.url)).Unanswered)
,ic=x(async()=>(await s(async()=>{let{Inbox:e}=await import(`./parts-Inbox.js`)
;return{Inbox:e}},__vite__mapDeps([9,2,3]),import.meta.url)).Inbox)
,ac=x(async()=>(await s(async()=>{let{Comments:e}=await import(`./parts-Comments.js`)
;return{Comments:e}},__vite__mapDeps([10,2,3,11]),import.meta.url)).Comments)
,oc=9e5
,sc=({total:e})=>U.columns.some(t=>e.metrics[t])
;function cc({view:e,isBusy:t}){let{data:n,tab:r}=e
,i=!r.activity.some(e=>n.total.metrics[e])
;return S(`div`,{class:`report-body`,"aria-busy":t,children:[S(uc,{data:n}),n.selection.tab===`overview`&&(ce()||sc(n))&&S(ic,{view:e}),i?S(dc,{title:O(`empty.title`),text:O(n.selection.tab===`bots`?`empty.bots`:`empty.text`)}):S(lc,{view:e},n.selection.tab)]})}
function lc({view:e}){let{volume:t,trends:n,heatMap:r,tables:i,breakdowns:a}=e.tab
,o=n.length&&!t?1:0
,s=a.slice(o).filter(e=>!e.startsWith(`bot_`))
,{selection:c,total:l}=e.data
,u=c.tab===`satisfaction`
;return S(T,{children:[c.tab===`bots`&&S(T,{children:[S(D,{view:e,metric:`bot_results`,half:!1}),S(`p`,{class:`report-notice`,children:O(`bots.closed`,{closed:e.cell(`bot_conversations`,l,e.totalScope).text})})]}),S(ds,{view:e}),t&&S(nn,{view:e,volume:t}),n.length>0&&S(tn,{view:e}),a.slice(0,o).map(t=>S(D,{view:e,metric:t,half:!0},t)),r&&S(en,{view:e,metrics:r}),i.filter(t=>t!==U||sc(e.data)).map(t=>S(ss,{view:e,layout:t,half:u},t.title)),s.map(t=>S(D,{view:e,metric:t,half:u||s.length>1},t)),Object.keys(l.breakdowns.bot_lookups??{}).length>0&&S(T,{children:[S(D,{view:e,metric:`bot_lookups`,half:!1}),S(rc,{selection:c})]}),c.tab===`satisfaction`&&!!l.metrics.survey_answers&&S(ac,{selection:c},q(K(c)))]})}
function uc({data:{selection:e,previous:t,series:n,now:r}}){let{range:i,zone:a}=e
,o=tr(i,a)
,s=n.as_of?Date.parse(n.as_of):null
,c=s===null?``:nr(s,a)
,l=Date.parse(n.to)
,u=s!==null&&s<l&&r-s>oc
;return S(T,{children:[S(`p`,{class:`report-period soft small-text`,children:[S(`span`,{children:t?O(`period.compared`,{period:o,previous:tr(t,a)}):o}),S(`span`,{children:[c&&O(`period.asOf`,{time:c}),` `,oa(Date.parse(n.from),l,r)&&O(`period.provisional`)]})]}),n.backfilling&&S(`p`,{class:`report-notice`,children:O(`backfilling`)}),u&&S(`p`,{class:`report-notice`,children:O(`delayed`,{time:c})})]})}
function dc({title:e,text:t,children:n}){return S(`div`,{class:`report-state`,role:`status`,children:[S(`h2`,{children:e}),S(`p`,{children:t}),n]})}
var el=`average_wait`
,tl=e=>e.includes(`longest_wait`)?[...e,el]:e
;function nl(e){let{metrics:t}=e
;return t.longest_wait===0&&(t[el]??null)===null?{...e,metrics:{...t,longest_wait:null}}:e}
var rl=e=>({...e,total:nl(e.total),rows:e.rows.map(nl)})
,il=6e4
;async function al(e,t){let{range:n,zone:r,step:i,group:a}=e
,{tiles:o,activity:s,volume:c,trends:l,tables:u,breakdowns:d,heatMap:f,tilesFromTable:p}=W[e.tab]
,m=ea(n,t,r)
,h=(t,n)=>{let r={...K(e),...n,metrics:[...new Set(tl(t))].join()}
;return ut(`GET /v1/statistics`,{query:r,timeoutMs:il}).then(rl)}
,g=[...o,...s,...d]
,_=[...l,...c?.bars??[],...c?.more??[]]
,ee=u.length?{of:a}:{of:a,service:``,channel:``}
,[v,te,ne,re,ie]=await Promise.all([h([...g,...u.flatMap(({columns:e})=>e)],ee),h([...g,..._],{step:i}),m?h([...o,...l],{...m,step:i}):null,m&&p?h(o,{...m,of:a}):null,f?h(f,{step:`weekday_hour`}):null])
,[y,b]=p?[v.total,re?.total]:[te.total,ne?.total]
;return{selection:e,now:t,previous:m,table:v,series:te,previousSeries:ne,weekdays:ie,total:y,previousTotal:b}}
var ol=[`conversations`,`participants`,`intervals`,`chat_session_fact`]
,sl={csv:`CSV`,parquet:`Parquet`}
;async function cl(e,t){let n=()=>Promise.reject(new rt(0))
,r={Authorization:`Bearer ${l.peek()?.token}`}
,i=await fetch(new URL(e,at),{headers:r}).catch(n)
;if(!i.ok)throw new rt(i.status,await i.json().catch(()=>null));let a=URL.createObjectURL(await i.blob().catch(n))
;Object.assign(document.createElement(`a`),{href:a,download:t}).click(),setTimeout(()=>URL.revokeObjectURL(a),6e4)
}
function ll({selection:e,run:t}){let{range:n,zone:r,group:i,step:a,filters:o}=e
,s=(e,r,i,a)=>S(`div`,{class:`row`,children:[S(`span`,{class:`grow`,children:e}),Object.entries(sl).map(([o,s])=>{let c=`${i}?${q({...a,format:o,bom:o===`csv`?`true`:``})}`
,l=()=>cl(c,`${r}_${n.from}_${n.to}.${o}`)
;return S(ue,{small:!0,"aria-label":`${e}: ${s}`,onClick:()=>t(l),children:s},o)})]},r)
,l=(t,n,r)=>s(t,`report-by-${n}`,`v1/statistics`,{...K(e),...r})
,u={from:n.from,to:n.to,zone:r,unit:o.unit}
;return S(c,{label:O(`download`),icon:ne,worded:!0,children:[S(`p`,{children:O(`download.report`)}),l(O(`download.table`,{dimension:O(`one.${i}`)}),i,{of:i}),l(O(`download.series`),a,{step:a}),y.value&&S(`p`,{children:O(`download.datasets`)}),y.value&&ol.map(e=>s(O(`download.${e}`),e,`v1/statistics/export`,{...u,dataset:e}))]})}
var $=e=>r(e,{step:!0})
,ul=[Intl.DateTimeFormat().resolvedOptions().timeZone,`UTC`,...Intl.supportedValuesOf(`timeZone`)]
;function dl({selection:e,defaultZone:t}){let{tab:n,zone:r,time:i,threshold:a,filters:o}=e
,s=new Set([t,...ul,r])
;return S(`div`,{class:`report-filters`,role:`group`,"aria-label":O(`filters`),children:[S(eu,{selection:e}),W[n].filters.map(e=>S(tu,{dimension:e,filters:o},e)),Object.keys(o).length>0&&S(ue,{small:!0,bare:!0,onClick:()=>$(Object.fromEntries(sa.map(e=>[e,``]))),children:O(`filters.clear`)}),S(`span`,{class:`grow`}),eo(n)&&(n===`queues`||a)&&S(Z,{label:O(`threshold`),value:a,isActive:a!==``,options:[[``,O(`threshold.configured`)],...da.map(e=>[e,O(`threshold.within`,{time:j(e*1e3,`duration`)})])],onChange:e=>$({service_level:e})}),S(Z,{label:O(`zone`),value:r,options:[...s].map(e=>[e,e.replaceAll(`_`,` `)]),onChange:e=>$({zone:e})}),S(rs,{label:O(`time`),value:i,options:[[`clock`,O(`time.clock`)],[`business`,O(`time.business`)]],onChange:e=>$({time:e})})]})}
function eu({selection:{preset:e,range:t}}){let n={range:``,from:t.from,to:t.to}
,i=e=>S(`input`,{type:`date`,class:`field`,"aria-label":O(`range.${e}`),value:t[e],onChange:({currentTarget:{value:t}})=>lr(t)&&r({...n,[e]:t})})
;return S(T,{children:[S(Z,{label:O(`range`),value:e,options:[...ci,`custom`].map(e=>[e,O(`range.${e}`)]),onChange:e=>$(e===`custom`?n:{range:e,from:``,to:``,step:``})}),e===`custom`&&[i(`from`),i(`to`)]]})}
function tu({dimension:e,filters:t}){let n=t[e]??``
,r=e===`agent`&&!y.value?[]:es(e,t.unit)
;if(e===`agent`&&y.value&&a.value){let i=r.map(t=>({value:t,label:Y(e,t),hint:t}))
;return S(lt,{label:O(`one.agent`),choices:i,chosen:Y(e,n),unit:t.unit,onChange:e=>$({agent:e})})}if(!n&&r.length<(e===`tag`?1:2))return null;let i=[...new Set([...r,n])].flatMap(t=>t?[[t,Y(e,t)]]:[])
;return i.sort(([,e],[,t])=>e.localeCompare(t)),S(Z,{label:O(`one.${e}`),value:n,isActive:n!==``,options:[[``,O(`all.${e}`)],...i],onChange:t=>$({[e]:t})})}
var nu={count:`count`,milliseconds:`duration`,ratio:`ratio`,number:`decimal`}
,ru={abandon_rate:`abandoned`,transfer_rate:`transfers`}
,iu=class{constructor(e,t){this.data=e,this.tab=W[e.selection.tab],this.metrics=new Map([...t.metrics,...t.breakdowns].map(e=>[e.name,e])),this.target=ot(e.table.rows.map(e=>this.targetOf(e))),this.totalScope=this.tab.tilesFromTable?{of:e.selection.group}:{}
}
targetOf({service_level_target:e}){return e===void 0||this.data.selection.threshold?null:e/100}
kind(e){return nu[this.metrics.get(e)?.unit??`number`]}
column(e){let t=sn(e)||this.metrics.get(e)?.definition
;return{key:e,title:O(`metric.${e}`),definition:t}}
cell(e,t,n,r=this.target){let i=t?.metrics[e]??null
;return{...this.linked(e,i,n),heat:e===`service_level`?se(i,r):``}}
linked(e,t,n){let r=this.kind(e)
,i=ru[e]
,a=t!==null&&(t>0||r!==`count`&&!i)
,o=O(`metric.${e}`)
,s={metric:i??e,label:o,...K(this.data.selection),...n}
,c=a&&this.metrics.get(e)?.drill_down
;return{value:t,text:j(t,r),href:c?`${ie({view:`all`})}&${q(s)}`:void 0}}
part(e,t,n){let r=`${O(`metric.${e}`)}: ${n}`
;return this.linked(e,this.data.total.breakdowns[e]?.[t]??0,{...this.totalScope,part:t,label:r})}
}
,au=6e4
,ou=1e4
,su=31
;function cu(){let e=l.value
;return e?S(lu,{who:e},e.agent):S(n,{})}
function lu({who:e}){let t=dt(()=>new g(e,{store:new tt(`sessionStorage`,`holdfast.reports.`),onFrame:()=>{},onConnect:()=>void te()}),[])
;h(()=>(t.start(),()=>t.stop()),[]);
let n=_(!1)
,r=de(()=>du(n,ut(`GET /v1/statistics/metrics`,{})),``)
;return S(d,{page:`reports`,socket:t,children:S(`main`,{class:`reports`,onClick:uu,children:r.data.value?S(td,{catalog:r.data.value}):S(T,{children:[S(`h1`,{children:O(`title`)}),r.problem.value?S(id,{problem:r.problem.value}):S(nd,{isRetrying:n.value})]})})})}
function uu(e){let t=e.target.closest(`a`)?.getAttribute(`href`)
;if(!t?.startsWith(`?`)||e.ctrlKey||e.metaKey||e.shiftKey)return;e.preventDefault();
let n=Object.keys(E.value).map(e=>[e,``])
;r(Object.fromEntries([...n,...new URLSearchParams(t)]),{step:!0})
}
async function du(e,t){try{let n=await t
;return e.value=!1,n}catch(t){throw e.value=t instanceof rt&&t.retryable,t}}
function ed(t){let n=_(!1)
,[r,i]=u(0)
,{data:a,problem:o}=de(async()=>t.error?null:du(n,al(t,e.now())),JSON.stringify(t),r)
,s=f(null)
;return(a.value||o.value)&&(s.current=a.value),h(()=>{let{series:e,now:r=0}=a.value??{}
,o=e&&Date.parse(e.to)>r-864e5
,s=R(t.range.from,t.range.to)<=su
;if(!e?.backfilling&&!(o&&s))return;let c=setInterval(()=>document.hidden||n.peek()||i(e=>e+1),e?.backfilling&&s?ou:au)
;return()=>clearInterval(c)},[a.value]),{loaded:s.current,isBusy:!a.value,problem:o.value,isRetrying:n.value}}
function td({catalog:t}){let n=no(E.value,{zone:t.zone,now:e.now(),isSupervisor:y.value})
,{loaded:r,isBusy:i,problem:a,isRetrying:o}=ed(n)
,s=it(rd)
,c=()=>n.error?S(dc,{title:O(`error.title`),text:O(`error.${n.error}`,{count:B})}):a?S(id,{problem:a}):r?S(cc,{view:new iu(r,t),isBusy:i}):S(nd,{isRetrying:o})
,l=[r&&o&&O(`retrying`),s.error.value&&O(`download.failed`,{reason:s.error.value})]
;return S(T,{children:[S(`header`,{children:[S(`h1`,{children:O(`title`)}),S(`nav`,{class:`report-tabs`,"aria-label":O(`title`),children:ua(y.value).map(e=>S(`a`,{href:`?${q({...E.value,tab:e})}`,"aria-current":e===n.tab?`page`:void 0,children:O(e===`agents`&&!y.value?`tab.own`:`tab.${e}`)},e))}),S(`span`,{class:`soft`,role:`status`,children:s.busy.value&&O(`download.busy`)}),t.sample&&S(`span`,{class:`chip`,children:O(`sample`)}),!n.error&&S(ll,{selection:n,run:s.run})]}),S(dl,{selection:n,defaultZone:t.zone}),l.some(Boolean)&&S(`p`,{class:`report-notice`,role:`alert`,children:l.filter(Boolean).join(` `)}),c()]})}
function nd({isRetrying:e}){return S(`p`,{class:`report-state`,role:`status`,children:O(e?`retrying`:`loading`)})}
function rd(e){return e.status===403?O(`error.forbidden`):e.code===`malformed_query`?O(`error.query`,{detail:st(e.detail??``)}):oe(e)}
function id({problem:e}){return e.code===`level_too_low`?S(dc,{title:O(`level.title`),text:O(`level.text`)}):S(dc,{title:O(`error.title`),text:rd(e.details),children:location.search&&S(`a`,{href:`?`,children:O(`error.reset`)})})}
export{ar as C,O as D,sr as E,dn as S,j as T,ra as _,X as a,nr as b,so as c,K as d,G as f,oa as g,da as h,ns as i,co as l,U as m,os as n,lo as o,q as p,Z as r,Y as s,cu as t,ao as u,oi as v,or as w,rr as x,ir as y};