const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./charts-Breakdown.js`,`./Chart.js`,`./shared.js`,`./shared.css`,`./scales.js`,`./charts-HeatMap.js`,`./charts-Trends.js`,`./parts-Unanswered.js`,`./Unanswered.css`,`./parts-Inbox.js`,`./parts-Comments.js`,`./Comments.css`]))=>i.map(i=>d[i])
;import{$n as e,A as t,Cn as n,Dt as r,En as i,Et as a,F as o,Fn as s,Fr as c,Gn as l,I as u,Ir as d,Kn as f,Lr as p,Mr as m,N as h,O as g,Pn as _,Pr as v,Q as ee,Sr as y,Un as b,V as te,X as ne,Z as re,_r as ie,b as x,bn as ae,d as oe,er as se,f as ce,gr as S,hn as le,kn as ue,kr as de,ln as C,lt as et,mn as tt,nr as nt,on as rt,pn as it,q as w,qn as at,rr as T,u as ot,un as st,vn as ct,y as E,yr as lt}from"./shared.js";var D=w(async()=>(await S(async()=>{let{Breakdown:e}=await import(`./charts-Breakdown.js`)
;return{Breakdown:e}},__vite__mapDeps([0,1,2,3,4]),import.meta.url)).Breakdown)
,ut=w(async()=>(await S(async()=>{let{HeatMap:e}=await import(`./charts-HeatMap.js`)
;return{HeatMap:e}},__vite__mapDeps([5,2,3,4]),import.meta.url)).HeatMap)
,dt=w(async()=>(await S(async()=>{let{Trend:e}=await import(`./charts-Trends.js`)
;return{Trend:e}},__vite__mapDeps([6,2,3,1,4]),import.meta.url)).Trend)
,en=w(async()=>(await S(async()=>{let{Volume:e}=await import(`./charts-Trends.js`)
;return{Volume:e}},__vite__mapDeps([6,2,3,1,4]),import.meta.url)).Volume)
,tn={title:`Reports`,sample:`Sample data`,"tab.overview":`Overview`,"tab.queues":`Queues`,"tab.agents":`Agents`,"tab.own":`My figures`,"tab.bots":`Bots`,"tab.channels":`Channels`,"tab.satisfaction":`Satisfaction`,"tab.tags":`Tags`,filters:`Filters`,"filters.clear":`Clear filters`,range:`Period`,"range.today":`Today`,"range.yesterday":`Yesterday`,"range.7d":`Last 7 days`,"range.30d":`Last 30 days`,"range.90d":`Last 90 days`,"range.week":`This week`,"range.last_week":`Last week`,"range.month":`This month`,"range.last_month":`Last month`,"range.year":`This year`,"range.custom":`Custom period`,"range.from":`First day`,"range.to":`Last day`,zone:`Time zone`,time:`Time basis`,"time.clock":`Clock time`,"time.business":`Business hours`,step:`Interval`,"step.15m":`By 15 minutes`,"step.hour":`By hour`,"step.day":`By day`,"step.week":`By week`,"step.month":`By month`,threshold:`Service level threshold`,"threshold.configured":`Configured threshold`,"threshold.within":`Answered within {time}`,by:`Group by`,"one.unit":`Unit`,"one.service":`Service`,"one.queue":`Queue`,"one.channel":`Channel`,"one.agent":`Agent`,"one.bot":`Bot`,"one.tag":`Tag`,"one.missed_deadline":`Missed deadline`,"all.unit":`All units`,"all.service":`All services`,"all.queue":`All queues`,"all.channel":`All channels`,"all.agent":`All agents`,"all.bot":`All bots`,"all.tag":`All tags`,"all.missed_deadline":`All deadlines`,"name.web":`Web chat`,"name.none":`None`,"name.other":`Other`,"name.first":`First reply`,"name.next":`Next reply`,"name.idle":`Inactivity`,"name.no_answer":`Missed offers`,"name.external_work":`Work in another system`,"period.compared":`{period}, compared with {previous}.`,"period.asOf":`Data as of {time}.`,"period.provisional":`The last 15 minutes are provisional.`,"change.up":`up`,"change.down":`down`,"change.better":`better`,"change.worse":`worse`,"change.same":`No change`,"change.points":`{amount} pts`,"change.from":`from {value}`,"change.none":`No earlier figure`,target:`Target`,"target.is":`Target {target}`,"target.within":`{target} in {time}`,"target.below":`Below the {target} target`,"target.missed":`below target`,"chart.table":`Table`,"chart.image":`Chart: {title}. The Table button shows its figures.`,"chart.provisional":`provisional`,"chart.metric":`Metric of the trend`,"chart.trend":`Trend`,"chart.previous":`Previous period`,"chart.volume":`Queue volume`,"chart.bots":`Bot outcomes`,"chart.time":`Agent time`,"chart.started":`Volume`,"chart.cumulative":`Cumulative share`,"comments.title":`Survey comments`,"comments.score":`Score {score}`,"comments.loading":`Loading comments…`,"comments.none":`No comments in these ratings.`,"comments.read":{one:`From the newest rating`,other:`From the newest {count} ratings`},"comments.more":`Read older ratings`,"heat.title":`By weekday and hour`,"heat.metric":`Metric of the heat map`,"heat.day":`Day`,"heat.peak":`Highest: {value}, {day} {hour}`,"heat.low":`Lowest: {value}, {day} {hour}`,"part.wait_histogram":`Wait`,"part.dispositions":`Outcome`,"part.survey_scores":`Score`,"part.bot_lookups":`Outcome`,"name.lookup.offered":`Articles offered`,"name.lookup.answered":`Answer generated`,"name.lookup.fallback":`Model failed, articles offered`,"name.lookup.helpful":`Helped`,"name.lookup.not_found":`Nothing found`,"name.lookup.declined":`Model declined`,"name.lookup.rejected":`Did not help`,"unanswered.title":`Unanswered questions`,"unanswered.note":`The latest 200, filtered only by unit, service and channel`,"unanswered.none":`There are none in this period.`,"unanswered.near":`Nearest article: {title}`,"unanswered.far":`No similar article`,"unanswered.open":`Open the conversation`,"unanswered.improve":`Add to this article`,"unanswered.write":`Write an article`,"unanswered.download":`Download questions`,"bots.all":`Includes conversations that are still open.`,"bots.closed":`Containment and handovers below cover closed conversations only ({closed}). Handovers that are still open are missing, so containment is too high until they close.`,"name.result.solved":`Solved`,"name.result.agent":`Handed over by the bot`,"name.result.handed_over":`Handed over after silence`,"part.bot_results":`Result`,"part.not_ready_reasons":`Reason`,"table.total":`Total`,"table.more":`Show more ({count} remaining)`,"table.count":`Count`,"table.duration":`Time`,"table.share":`Share`,"table.noDispositions":`An outcome counts as Other unless its service lists it. An admin can add the codes in the console, in the service’s Outcomes setting.`,"table.empty":`Nothing was recorded in this period.`,"table.queues":`Queue performance`,"table.agents":`Agent performance`,"table.time":`Time by state`,"table.bots":`Bot performance`,"table.channels":`Channel performance`,"table.satisfaction":`Satisfaction in detail`,"table.tags":`Closed conversations`,"table.overlap":`A conversation counts in every row that applies, so rows can add up to more than the total.`,"table.without.queue":`Conversations without a queue count in the tiles, but not in this table.`,"table.without.agent":`Conversations without an agent count in the tiles, but not in this table.`,"table.without.tag":`Conversations without a tag count in the tiles, but not in this table.`,"table.tagged":`Tagged conversations`,"table.noTime":`Agent time belongs to no service, queue or channel. Clear those filters to see it.`,download:`Download`,"download.report":`This report`,"download.table":`{dimension} table`,"download.series":`Over time`,"download.datasets":`Raw data for this period and unit`,"download.conversations":`Conversations`,"download.participants":`Participants`,"download.intervals":`Quarter-hour intervals`,"download.chat_session_fact":`Info Mart chat sessions`,"download.busy":`Preparing the file…`,"download.failed":`The download failed. {reason}`,loading:`Loading the report…`,retrying:`The server cannot provide the report right now. This page keeps trying.`,backfilling:`Earlier conversations are still being added, newest first, so figures may be too low. This page refreshes automatically.`,delayed:`Figures are delayed: nothing after {time} is included. If this continues, tell your administrator.`,"empty.title":`No activity in this period`,"empty.text":`Choose a longer period or fewer filters. New conversations appear within a few minutes.`,"empty.bots":`No customer wrote to a bot. Choose a longer period or fewer filters.`,"level.title":`Reports are not enabled yet`,"level.text":`Ask an administrator to add a [reports] section to the configuration once all nodes are upgraded. Earlier conversations are then included automatically.`,"error.title":`This report cannot be shown`,"error.reset":`Open the default report`,"error.dates":`The link has an invalid date. Choose a period above.`,"error.reversed":`The last day is before the first day. Change one of the dates.`,"error.long":`A report covers at most {count} days. Choose a shorter period.`,"error.zone":`The link has an unknown time zone. Choose a time zone above.`,"error.forbidden":`You do not have access to these figures. Supervisors see their units, and agents see their own work.`,"error.query":`Choose a shorter period or fewer filters. The server reported: {detail}`,"table.inbox":`Inbox`,"inbox.note":`Time in the inbox does not count toward the service level or the handle time.`,"inbox.open":`Open now`,"inbox.unattended":`Unattended now`,"metric.inbox_replies":`Replies`,"metric.replies_in_time":`Replies in time`,"metric.inbox_late":`Missed targets`,"metric.inbox_reply_time":`Reply time`,"metric.started":`Conversations`,"metric.closed":`Closed`,"metric.follow_ups":`Needed follow-up`,"metric.turned_away":`Turned away`,"metric.offered":`Offered`,"metric.answered":`Answered`,"metric.abandoned":`Abandoned`,"metric.timed_out":`Timed out`,"metric.flow_out":`Flow-out`,"metric.service_level":`Service level`,"metric.abandon_rate":`Abandon rate`,"metric.asa":`Speed of answer`,"metric.average_wait":`Average wait`,"metric.longest_wait":`Longest wait`,"metric.time_to_abandon":`Time to abandon`,"metric.first_response_time":`First response`,"metric.agent_first_response_time":`First reply`,"metric.response_time":`Response time`,"metric.resolution_time":`Resolution time`,"metric.missed_deadlines":`Missed deadlines`,"metric.handled":`Handled`,"metric.aht":`Handle time`,"metric.wrap_up_time":`Wrap-up`,"metric.offers_missed":`Offers missed`,"metric.acceptance_rate":`Acceptance rate`,"metric.transfer_rate":`Transfer rate`,"metric.signed_in_time":`Signed in`,"metric.busy_time":`Busy`,"metric.available_time":`Available`,"metric.not_ready_time":`Unavailable`,"metric.occupancy":`Occupancy`,"metric.concurrency":`Concurrency`,"metric.capacity_utilization":`Capacity used`,"metric.bot_conversations":`Bot conversations`,"metric.bot_contained":`Contained`,"metric.bot_handovers":`Handed over`,"metric.bot_containment":`Containment`,"metric.bot_messages":`Bot messages`,"metric.customer_messages":`Customer messages`,"metric.agent_messages":`Agent messages`,"metric.csat":`Satisfaction`,"metric.mean_score":`Mean score`,"metric.survey_answers":`Ratings`,"metric.survey_satisfied":`Satisfied`,"metric.survey_response_rate":`Response rate`,"metric.wait_histogram":`Wait before answer`,"metric.dispositions":`Outcomes`,"metric.survey_scores":`Scores`,"metric.bot_lookups":`Article lookups`,"metric.bot_results":`Bot results`,"metric.not_ready_reasons":`Unavailable by reason`}
,O=ie(tn,{de:()=>S(()=>import(`./reports-de.js`),[],import.meta.url)})
,nn=e=>e in tn
,rn=Object.keys(tn).flatMap(e=>e.match(/^metric\.(.*)/)?.[1]??[])
,an=ie(Object.fromEntries(rn.map(e=>[e,``])),{de:()=>S(()=>import(`./reports-definitions-de.js`),[],import.meta.url)})
,on=6e4
,k=36e5
,sn=new Map
;function cn(e,t){let n=`${lt.value} ${JSON.stringify(t)}`
;return sn.has(n)||sn.set(n,new e(lt.value,t)),sn.get(n)}
var A=(e,t,n={})=>cn(Intl.NumberFormat,{minimumFractionDigits:t,maximumFractionDigits:t,...n}).format(e)
;function j(e,t){return e===null?`–`:t===`duration`?te(e/1e3):t===`ratio`?A(e,1,{style:`percent`}):A(e,t===`count`?0:2)}
function ln(e,t){if(t===`ratio`)return A(e,0,{style:`percent`});if(t===`duration`&&e>=on){let[t,n]=e>=k?[`hours`,k]:[`minutes`,on]
;return nt(`wait.${t}`,{count:A(e/n,0,{maximumFractionDigits:+(e<10*n)})})}return t===`duration`?j(e,t):A(e,0,e<1e4?{}:{notation:`compact`})}
function un(e,t,n){if(e===null||t===null)return null;let r=n===`count`||n===`duration`
,i=e-t
;if(r&&t===0&&i!==0)return null;let a=e=>r?j(e&&e/t,`ratio`):n===`ratio`?A(e*100,1):A(e,2)
,o=a(Math.abs(i))
;return{direction:o===a(0)||j(e,n)===j(t,n)?`same`:i>0?`up`:`down`,amount:o,isPoints:n===`ratio`}}
var M=(e,t)=>cn(Intl.DateTimeFormat,{timeZone:e,...t})
,N={day:`numeric`,month:`short`}
;function dn({from:e,to:t},n){return(e.includes(`T`)?M(n,{...N,...T}):M(`UTC`,{...N,year:`numeric`})).formatRange(new Date(e),new Date(t))}
var er=(e,t)=>M(t,{...N,...T}).format(e)
;function tr(e,t,n,r){if(n===`month`)return M(r,{month:`long`,year:`numeric`}).format(e);if(n===`week`)return M(r,N).formatRange(e,t-1);let i=n===`day`?{}:{...T,timeZoneName:`shortOffset`}
;return M(r,{weekday:`short`,...N,...i}).format(e)}
var nr=e=>M(`UTC`,T).format(e*k)
;function rr(e){let t=M(`UTC`,{hour:`numeric`})
;return t.resolvedOptions().hour12?t.format(e*k):String(e).padStart(2,`0`)}
function ir(e,t,n,r){if(t===`month`)return M(n,{month:`short`,year:`numeric`}).format(e);let i=t===`hour`||t===`15m`?M(n,T).format(e):``
;return i&&(r||i!==nr(0))?i:M(n,N).format(e)}
var ar=e=>M(`UTC`,{weekday:`short`}).format(Date.UTC(2024,0,e))
,or=6e4
,P=864e5
,F=e=>new Date(`${e}T00:00:00Z`)
,I=e=>new Date(e).toISOString().slice(0,10)
,sr=e=>/^[12]\d{3}-\d\d-\d\d$/.test(e)&&!Number.isNaN(+F(e))&&I(+F(e))===e
,L=(e,t)=>I(+F(e)+t*P)
,R=(e,t)=>(+F(t)-F(e))/P+1
,cr=e=>L(e,-((F(e).getUTCDay()+6)%7))
;function z(e,t=0){let n=F(e)
;return I(Date.UTC(n.getUTCFullYear(),n.getUTCMonth()+t,1))}
var lr=e=>L(z(e,1),-1)
,ur=new Map
;function dr(e){let t=`numeric`
,n={year:t,month:t,day:t,hour:t,minute:t}
,r=ur.get(e)??new Intl.DateTimeFormat(`en-US`,{timeZone:e,hourCycle:`h23`,...n})
;return ur.set(e,r),r}
function ei(e){try{return dr(e),/^[a-z]/i.test(e)}catch{return!1}}
function ti(e,t){let n=dr(t).formatToParts(e)
,r=e=>Number(n.find(({type:t})=>t===e)?.value)
;return Date.UTC(r(`year`),r(`month`)-1,r(`day`),r(`hour`),r(`minute`))}
function ni(e,t){let n=ti(e,t)
;return{date:I(n),minutes:n%P/or}}
function ri(e,t,n){let r=+F(e)+t*or
,i=e=>r-(ti(e,n)-e)
,a=i(r-P)
;return[a,i(r+P)].find(e=>ti(e,n)===r)??a}
var ii=e=>`${new Date(e).toISOString().slice(0,19)}Z`
,B=1100
,V=e=>t=>({from:L(t,1-e),to:t,back:{days:e}})
,ai={today:V(1),yesterday:e=>V(1)(L(e,-1)),"7d":V(7),"30d":V(30),"90d":V(90),week:e=>({from:cr(e),to:e,back:{days:7}}),last_week:e=>V(7)(L(cr(e),-1)),month:e=>({from:z(e),to:e,back:{months:1}}),last_month:e=>ci(z(e,-1),L(z(e),-1)),year:e=>({from:`${e.slice(0,4)}-01-01`,to:e,back:{months:12}})}
,oi=Object.keys(ai)
,si=(e,t)=>ai[e](t)
;function ci(e,t){let n=R(e,t)
;return{from:e,to:t,back:e===z(e)&&t===lr(t)?{months:Math.round(n/30.44)}:{days:n}}}
function li(e,t){return`days`in t?L(e,-t.days):L(z(e,-t.months),Number(e.slice(8))-1)}
function ui({from:e,to:t,back:n},r,i){let{date:a,minutes:o}=ni(r,i)
;if(a<e)return null;let s={from:li(e,n),to:L(e,-1)}
,c=li(a,n)
;if(a>t||c>s.to)return s;let l=ri(c,Math.max(15,Math.round(o/15)*15),i)
;return{from:ii(ri(s.from,0,i)),to:ii(l)}}
var di=[`15m`,`hour`,`day`,`week`,`month`]
,ea={"15m":[1,0,2],hour:[1,2,14],day:[2,92,366],week:[8,366,B],month:[32,B,B]}
;function ta({from:e,to:t}){let n=R(e,t)
;return di.filter(e=>n>=ea[e][0]&&n<=ea[e][2])}
var na=({from:e,to:t})=>di.find(n=>R(e,t)<=ea[n][1])??`month`
,ra=9e5
,ia=(e,t,n)=>e<=n&&t>n-ra
,aa=[`unit`,`service`,`queue`,`channel`,`agent`,`bot`,`tag`,`missed_deadline`]
,H=[`unit`,`service`,`queue`,`channel`]
,oa={title:`chart.volume`,bars:[`answered`,`timed_out`,`abandoned`],more:[`offered`]}
,U={title:`table.inbox`,columns:[`inbox_replies`,`replies_in_time`,`inbox_late`,`inbox_reply_time`]}
,sa={overview:{filters:H,groups:[`queue`],activity:[`started`,`closed`,`offered`,`answered`,`handled`,`inbox_replies`,`inbox_late`],tiles:[`offered`,`service_level`,`asa`,`abandon_rate`,`aht`,`csat`],volume:oa,trends:[`service_level`,`offered`,`asa`,`abandon_rate`,`aht`,`csat`],heatMap:[`offered`,`service_level`,`asa`,`abandoned`],tables:[],breakdowns:[]},queues:{filters:H,groups:[`queue`,`service`],tilesFromTable:!0,activity:[`offered`,`answered`,`abandoned`,`turned_away`,`handled`,`inbox_replies`,`inbox_late`],tiles:[`offered`,`answered`,`service_level`,`asa`,`longest_wait`,`abandon_rate`],trends:[`service_level`,`offered`,`asa`,`longest_wait`,`abandon_rate`,`time_to_abandon`,`first_response_time`],tables:[{title:`table.queues`,columns:[`offered`,`answered`,`abandoned`,`timed_out`,`flow_out`,`turned_away`,`follow_ups`,`service_level`,`asa`,`longest_wait`,`abandon_rate`,`first_response_time`,`aht`,`missed_deadlines`]},U],breakdowns:[`wait_histogram`]},agents:{filters:[...H,`agent`],groups:[`agent`],tilesFromTable:!0,activity:[`handled`,`signed_in_time`,`inbox_replies`,`inbox_late`],tiles:[`handled`,`aht`,`response_time`,`acceptance_rate`,`occupancy`,`csat`],volume:{title:`chart.time`,bars:[`busy_time`,`available_time`,`not_ready_time`]},trends:[`handled`,`aht`,`wrap_up_time`,`response_time`,`acceptance_rate`,`occupancy`],tables:[{title:`table.agents`,columns:[`handled`,`aht`,`wrap_up_time`,`agent_first_response_time`,`response_time`,`acceptance_rate`,`offers_missed`,`transfer_rate`,`missed_deadlines`,`csat`,`survey_answers`]},{title:`table.time`,columns:[`signed_in_time`,`busy_time`,`available_time`,`not_ready_time`,`occupancy`,`concurrency`,`capacity_utilization`]},U],breakdowns:[`not_ready_reasons`,`dispositions`]},bots:{filters:[`unit`,`service`,`channel`,`bot`],groups:[`bot`],tilesFromTable:!0,activity:[`bot_conversations`,`bot_messages`],tiles:[`bot_conversations`,`bot_containment`,`bot_contained`,`bot_handovers`,`bot_messages`,`csat`],volume:{title:`chart.bots`,bars:[`bot_contained`,`bot_handovers`]},trends:[`bot_containment`,`bot_conversations`],tables:[{title:`table.bots`,columns:[`bot_conversations`,`bot_contained`,`bot_handovers`,`bot_containment`,`bot_messages`,`csat`,`survey_answers`]}],breakdowns:[`bot_results`,`survey_scores`,`bot_lookups`]},channels:{filters:H,groups:[`channel`],activity:[`started`,`closed`,`offered`,`customer_messages`,`inbox_replies`,`inbox_late`],tiles:[`started`,`service_level`,`first_response_time`,`response_time`,`resolution_time`,`csat`],volume:{title:`chart.started`,bars:[`started`],more:[`closed`]},trends:[`first_response_time`,`response_time`,`resolution_time`,`service_level`],tables:[{title:`table.channels`,columns:[`started`,`customer_messages`,`agent_messages`,`service_level`,`first_response_time`,`response_time`,`resolution_time`,`csat`],bars:!0},U],breakdowns:[]},satisfaction:{filters:[...H,`agent`,`tag`],groups:[`queue`,`agent`,`channel`,`service`],activity:[`closed`],tiles:[`csat`,`mean_score`,`survey_answers`,`survey_satisfied`,`survey_response_rate`,`closed`],trends:[`csat`,`mean_score`,`survey_response_rate`],tables:[{title:`table.satisfaction`,columns:[`csat`,`mean_score`,`survey_answers`,`survey_response_rate`],bars:!0}],breakdowns:[`survey_scores`,`dispositions`]},tags:{filters:[...H,`tag`,`missed_deadline`],groups:[`tag`,`missed_deadline`],activity:[`closed`],tiles:[`closed`,`average_wait`,`response_time`,`aht`,`resolution_time`,`csat`],trends:[],tables:[{title:`table.tags`,columns:[`closed`,`average_wait`,`first_response_time`,`response_time`,`aht`,`resolution_time`,`csat`,`survey_answers`],bars:!0}],breakdowns:[`dispositions`]}}
,W=sa
,ca=e=>e?Object.keys(sa):[`agents`,`satisfaction`]
,la=[`5`,`10`,`15`,`20`,`30`,`45`,`60`,`90`,`120`,`180`,`300`,`600`]
,G=(e,t)=>e.find(e=>e===t)??e[0]
,ua=e=>W[e].tiles.includes(`service_level`)
;function da({from:e,to:t}){return!sr(e)||!sr(t)?`dates`:t<e?`reversed`:R(e,t)>1100?`long`:null}
function eo(e,t){let n=G(ca(t.isSupervisor),e.tab)
,r=e.zone??t.zone
,i=ni(t.now,ei(r)?r:`UTC`).date
,{from:a=e.to,to:o=i}=e
,s=a?`custom`:G([`7d`,...oi],e.range)
,c={from:a??i,to:o,back:{days:1}}
,l=a?da(c):null
,u=s===`custom`?l?c:ci(c.from,o):si(s,i)
,d=W[n].filters.filter(n=>e[n]&&(t.isSupervisor||n!==`agent`))
;return{tab:n,preset:s,range:u,zone:r,step:G([na(u),...ta(u)],e.step),group:G(t.isSupervisor?W[n].groups:[`agent`,...W[n].groups],e.by),time:G([`clock`,`business`],e.time),threshold:ua(n)?G([``,...la],e.service_level):``,filters:Object.fromEntries(d.map(t=>[t,e[t]])),error:ei(r)?l:`zone`}}
var K=({range:e,zone:t,time:n,threshold:r,filters:i})=>({from:e.from,to:e.to,zone:t,time:n,service_level:Number(r)||void 0,...i})
,q=e=>Object.entries(e).flatMap(([e,t])=>t?`${encodeURIComponent(e)}=${encodeURIComponent(t)}`:[]).join(`&`)
,to=`name`
;function no(e,t,n){let r=n.startsWith(`-`)?-1:1
,i=n.replace(/^-/,``)
,a=t.findIndex(e=>e.key===i)
;return i===`name`?[...e].sort((e,t)=>r*e.name.localeCompare(t.name,void 0,{numeric:!0})):[...e].sort((e,t)=>{let[n,i]=[e.cells[a]?.value??null,t.cells[a]?.value??null]
;return n===null||i===null?Number(n===null)-Number(i===null):r*(n-i)})}
var ro=e=>e.filter(e=>e!==`none`).join()===`other`
;function J(t){let n=`name.${t}`
;return nn(n)?O(n):e(t)}
var io=[`none`,`other`,`no_answer`,`external_work`]
,ao=t=>io.includes(t)?J(t):e(t)
,oo=e=>nn(`name.result.${e}`)?J(`result.${e}`):ao(e)
,so=e=>J(`lookup.${e}`)
,co={unit:t=>e(t,le.value?.units.find(({unit:e})=>e===t)?.title),service:n,queue:ae,channel:e=>e===`web`&&!it(e)?J(e):tt(e),agent:st,bot:t=>e(t,st(t)),tag:i,missed_deadline:J}
,lo=(e,t)=>co[e](t)
;function uo(e,t){let{units:n=[],services:r=[],queues:i=[],channels:a=[],agents:o=[],tags:s=[]}=le.value??{}
,c=e=>!t||(`unit`in e?e.unit===t:e.units.includes(t))
;return{unit:()=>n.map(e=>e.unit),service:()=>r.filter(c).map(e=>e.service),queue:()=>i.filter(c).map(e=>e.queue),channel:()=>[`web`,...a.map(e=>e.channel)],agent:()=>o.filter(c).map(e=>e.agent),bot:()=>[],tag:()=>s.filter(c).map(e=>e.tag),missed_deadline:()=>[]}[e]()}
var es=8
;function Y({definition:e,onClick:t,children:n}){let r=v()
,i=m(null)
,a=m(null)
,[o,s]=c(!1)
,l=()=>s(!0)
,u=()=>s(!1)
;return d(()=>{let e=a.current
;if(!o||!e)return;let t=()=>{let{left:t=0,top:n=0,bottom:r=0}=i.current?.getBoundingClientRect()??{}
,a=n-e.offsetHeight>es
;e.style.left=`${Math.max(es,Math.min(t,innerWidth-e.offsetWidth-es))}px`,e.style.top=`${a?n-e.offsetHeight:r}px`
}
;e.showPopover(),t();
let n=new AbortController
;return addEventListener(`keydown`,({key:e})=>e===`Escape`&&u(),{signal:n.signal}),addEventListener(`scroll`,t,{signal:n.signal,capture:!0}),()=>{n.abort(),e.isConnected&&e.togglePopover(!1)
}},[o,e]),!e&&!t?C(p,{children:n}):C(`span`,{onPointerEnter:l,onPointerLeave:u,children:[C(`button`,{ref:i,type:`button`,class:`term ${t?`sorts`:``}`,"aria-describedby":e&&r,onFocus:l,onBlur:u,onClick:t??l,children:n}),e&&C(`span`,{ref:a,id:r,role:`tooltip`,popover:`manual`,children:e})]})}
function ts({title:e,definition:t,note:n,controls:r,half:i,children:a}){let o=v()
;return C(`section`,{class:`report-card ${i?`half`:``}`,"aria-labelledby":o,children:[C(`header`,{children:[C(`h2`,{id:o,children:C(Y,{definition:t,children:e})}),C(`p`,{class:`grow soft small-text`,children:n}),r]}),a]})}
function X({label:e,value:t,options:n,onChange:r,isActive:i}){return C(`select`,{class:`field ${i?`active`:``}`,"aria-label":e,title:e,value:t,onChange:({currentTarget:e})=>r(e.value),children:n.map(([e,t])=>C(`option`,{value:e,children:t},e))})}
function ns({label:e,value:t,options:n,onChange:r}){let i=v()
;return C(`fieldset`,{class:`switch`,"aria-label":e,children:n.map(([e,n])=>C(`label`,{children:[C(`input`,{type:`radio`,name:i,checked:e===t,onChange:()=>r(e)}),n]},e))})}
var rs=100
;function is({cell:{text:e,href:t,heat:n},children:r=e}){return C(t?`a`:`span`,{class:`value ${n??``}`,href:t,children:[n&&C(rt,{size:`small`}),r,n&&C(`span`,{class:`unseen`,children:[`, `,O(`target.missed`)]})]})}
function as({label:e,name:t,columns:n,rows:r,total:i,sort:o,bars:s}){let[l,u]=c(rs)
,d=o?no(r,n,o.order):r
,f=r.reduce((e,{cells:t})=>Math.max(e,t[0]?.value??0),1)
,p=e=>e.map((e,t)=>C(`td`,{"data-metric":n[t]?.key,children:C(is,{cell:e})},t))
,m=({key:e,title:t,definition:n})=>{let r=o?.order===e?`ascending`:o?.order===`-${e}`?`descending`:void 0
;return C(`th`,{scope:`col`,"aria-sort":r,children:C(Y,{definition:n,onClick:o&&(()=>o.onOrder(function(e,t){let[n,r]=t===`name`?[t,`-${t}`]:[`-${t}`,t]
;return e===n?r:n}(o.order,e))),children:[t,r&&C(a,{size:`small`})]})},e)}
;return C(`div`,{class:`scroller`,role:`group`,"aria-label":e,tabIndex:0,children:[C(`table`,{class:s?`with-bars`:``,children:[C(`thead`,{children:C(`tr`,{children:[m({key:to,title:t}),s&&C(`td`,{}),n.map(m)]})}),C(`tbody`,{children:d.slice(0,l).map(e=>C(`tr`,{"data-id":e.key,children:[C(`th`,{scope:`row`,children:C(`bdi`,{children:e.href?C(`a`,{href:e.href,children:e.name}):e.name})}),s&&C(`td`,{class:`bar`,children:C(`span`,{style:{width:`${(e.cells[0]?.value??0)/f*100}%`}})}),p(e.cells)]},e.key))}),i&&C(`tfoot`,{children:C(`tr`,{children:[C(`th`,{scope:`row`,children:O(`table.total`)}),s&&C(`td`,{}),p(i)]})})]}),r.length>l&&C(et,{small:!0,class:`more`,onClick:()=>u(l+rs),children:O(`table.more`,{count:r.length-l})})]})}
var Z=`target`
;function os({view:t,layout:n,half:r}){let{selection:i,table:a}=t.data
,{group:o}=i
,{groups:s,filters:c}=t.tab
,l=O(o===`tag`?`table.tagged`:n.title)
,u=n.columns.filter(e=>e!==`turned_away`||o!==`queue`)
,d=a.rows.some(e=>t.targetOf(e)!==null)
,f=u.flatMap(e=>e===`service_level`&&d?[e,Z]:[e])
,p=a.rows.filter(e=>u.some(t=>e.metrics[t])).map(n=>{let{id:r=``}=n
,i=c.includes(o)&&a.rows.length>1
;return{key:r,name:n.name?e(r,n.name):lo(o,r),href:i?`?${q({...x.value,[o]:r})}`:void 0,cells:f.map(e=>e===Z?cs(t,n):t.cell(e,n,ss(t,r),t.targetOf(n)))}})
,m=f.map(e=>e===Z?{value:null,text:``}:t.cell(e,a.total,{of:o}))
,h=[...f,to].flatMap(e=>[`-${e}`,e])
,g=n===t.tab.tables[0]?`sort`:`sort${t.tab.tables.indexOf(n)+1}`
,_=n.title===`table.time`&&[`service`,`queue`,`channel`].some(e=>e in i.filters)
,v=!t.tab.tilesFromTable&&!i.filters[o]
,ee=[(o===`tag`||o===`missed_deadline`)&&O(`table.overlap`),v&&(o===`queue`||o===`agent`||o===`tag`)&&O(`table.without.${o}`)]
;return C(ts,{title:l,half:r,note:ee.filter(Boolean).join(` `),controls:s.length>1&&C(ns,{label:O(`by`),value:G([o,...s],x.value.by),options:s.map(e=>[e,O(`one.${e}`)]),onChange:e=>E({by:e})}),children:p.length?C(as,{label:l,name:O(`one.${o}`),columns:f.map(e=>e===Z?{key:e,title:O(Z)}:t.column(e)),rows:p,total:p.length>1?m:void 0,sort:{order:G(h,x.value[g]),onOrder:e=>E({[g]:e})},bars:n.bars}):C(`p`,{children:O(_?`table.noTime`:`table.empty`)})})}
function ss({data:{selection:e}},t){let n=e.group===`tag`?e.filters.tag?.split(`,`)??[]:[]
;return{[e.group]:[...new Set([...n,t])].join()}}
function cs(e,t){let n=e.targetOf(t)
;if(n===null)return{value:n,text:``};let r=j(t.service_level_ms??null,`duration`)
;return{value:n,text:O(`target.within`,{target:ln(n,`ratio`),time:r})}}
var ls={up:[`service_level`,`csat`,`mean_score`,`survey_response_rate`,`acceptance_rate`,`bot_containment`],down:[`asa`,`average_wait`,`longest_wait`,`abandon_rate`,`aht`,`first_response_time`,`response_time`,`resolution_time`]}
;function us({view:e}){return C(`dl`,{class:`report-tiles`,children:e.tab.tiles.map(t=>C(ec,{view:e,metric:t},t))})}
var ds=e=>e.split(/( \D+)/).map((e,t)=>t%2?C(`small`,{children:e},t):e)
;function ec({view:e,metric:t}){let{title:n,definition:r}=e.column(t)
,i=e.cell(t,e.data.total,e.totalScope)
,a=e.kind(t)
,o=t===`service_level`&&e.target!==null&&ln(e.target,a)
;return C(`div`,{class:i.heat,"data-metric":t,children:[C(`dt`,{children:C(Y,{definition:r,children:n})}),C(`dd`,{class:`big`,children:C(is,{cell:i,children:a===`duration`?C(`span`,{children:ds(i.text)}):i.text})}),C(`dd`,{children:C(tc,{metric:t,current:i.value,previous:e.data.previousTotal?.metrics[t]??null,kind:a})}),o&&C(`dd`,{children:O(i.heat?`target.below`:`target.is`,{target:o})})]})}
function tc({metric:e,current:t,previous:n,kind:r}){if(n===null||n===0&&r===`count`&&t!==0)return C(p,{children:O(`change.none`)});let{direction:i,amount:a=``,isPoints:o}=un(t,n,r)??{}
;if(i===`same`)return C(p,{children:O(`change.same`)});let s=i&&function(e,t){return ls[t].includes(e)?`better`:ls[t===`up`?`down`:`up`].includes(e)?`worse`:void 0}(e,i)
;return C(p,{children:[i&&C(`b`,{class:s,title:s&&O(`change.${s}`),children:[C(`span`,{"aria-hidden":`true`,children:i===`up`?`↑`:`↓`}),C(`span`,{class:`unseen`,children:O(`change.${i}`)}),` `,o?O(`change.points`,{amount:a}):a,s&&C(`span`,{class:`unseen`,children:[` (`,O(`change.${s}`),`)`]})]}),` `,O(`change.from`,{value:j(n,r)})]})}
var nc=w(async()=>(await S(async()=>{let{Unanswered:e}=await import(`./parts-Unanswered.js`)
;return{Unanswered:e}},__vite__mapDeps([7,2,3,8]),import.meta.url)).Unanswered)
,rc=w(async()=>(await S(async()=>{let{Inbox:e}=await import(`./parts-Inbox.js`)
;return{Inbox:e}},__vite__mapDeps([9,2,3]),import.meta.url)).Inbox)
,ic=w(async()=>(await S(async()=>{let{Comments:e}=await import(`./parts-Comments.js`)
;return{Comments:e}},__vite__mapDeps([10,2,3,11]),import.meta.url)).Comments)
,ac=9e5
,oc=({total:e})=>U.columns.some(t=>e.metrics[t])
;function sc({view:e,isBusy:t}){let{data:n,tab:r}=e
,i=!r.activity.some(e=>n.total.metrics[e])
;return C(`div`,{class:`report-body`,"aria-busy":t,children:[C(lc,{data:n}),n.selection.tab===`overview`&&(ce()||oc(n))&&C(rc,{view:e}),i?C(Q,{title:O(`empty.title`),text:O(n.selection.tab===`bots`?`empty.bots`:`empty.text`)}):C(cc,{view:e},n.selection.tab)]})}
function cc({view:e}){let{volume:t,trends:n,heatMap:r,tables:i,breakdowns:a}=e.tab
,o=n.length&&!t?1:0
,s=a.slice(o).filter(e=>!e.startsWith(`bot_`))
,{selection:c,total:l}=e.data
,u=c.tab===`satisfaction`
;return C(p,{children:[c.tab===`bots`&&C(p,{children:[C(D,{view:e,metric:`bot_results`,half:!1}),C(`p`,{class:`report-notice`,children:O(`bots.closed`,{closed:e.cell(`bot_conversations`,l,e.totalScope).text})})]}),C(us,{view:e}),t&&C(en,{view:e,volume:t}),n.length>0&&C(dt,{view:e}),a.slice(0,o).map(t=>C(D,{view:e,metric:t,half:!0},t)),r&&C(ut,{view:e,metrics:r}),i.filter(t=>t!==U||oc(e.data)).map(t=>C(os,{view:e,layout:t,half:u},t.title)),s.map(t=>C(D,{view:e,metric:t,half:u||s.length>1},t)),Object.keys(l.breakdowns.bot_lookups??{}).length>0&&C(p,{children:[C(D,{view:e,metric:`bot_lookups`,half:!1}),C(nc,{selection:c})]}),c.tab===`satisfaction`&&!!l.metrics.survey_answers&&C(ic,{selection:c},q(K(c)))]})}
function lc({data:{selection:e,previous:t,series:n,now:r}}){let{range:i,zone:a}=e
,o=dn(i,a)
,s=n.as_of?Date.parse(n.as_of):null
,c=s===null?``:er(s,a)
,l=Date.parse(n.to)
,u=s!==null&&s<l&&r-s>ac
;return C(p,{children:[C(`p`,{class:`report-period soft small-text`,children:[C(`span`,{children:t?O(`period.compared`,{period:o,previous:dn(t,a)}):o}),C(`span`,{children:[c&&O(`period.asOf`,{time:c}),` `,ia(Date.parse(n.from),l,r)&&O(`period.provisional`)]})]}),n.backfilling&&C(`p`,{class:`report-notice`,children:O(`backfilling`)}),u&&C(`p`,{class:`report-notice`,children:O(`delayed`,{time:c})})]})}
function Q({title:e,text:t,children:n}){return C(`div`,{class:`report-state`,role:`status`,children:[C(`h2`,{children:e}),C(`p`,{children:t}),n]})}
var uc=`average_wait`
,dc=e=>e.includes(`longest_wait`)?[...e,uc]:e
;function el(e){let{metrics:t}=e
;return t.longest_wait===0&&(t[uc]??null)===null?{...e,metrics:{...t,longest_wait:null}}:e}
var tl=e=>({...e,total:el(e.total),rows:e.rows.map(el)})
,nl=6e4
;async function rl(e,t){let{range:n,zone:r,step:i,group:a}=e
,{tiles:o,activity:s,volume:c,trends:l,tables:u,breakdowns:d,heatMap:f,tilesFromTable:p}=W[e.tab]
,m=ui(n,t,r)
,h=(t,n)=>{let r={...K(e),...n,metrics:[...new Set(dc(t))].join()}
;return ue(`GET /v1/statistics`,{query:r,timeoutMs:nl}).then(tl)}
,g=[...o,...s,...d]
,_=[...l,...c?.bars??[],...c?.more??[]]
,v=u.length?{of:a}:{of:a,service:``,channel:``}
,[ee,y,b,te,ne]=await Promise.all([h([...g,...u.flatMap(({columns:e})=>e)],v),h([...g,..._],{step:i}),m?h([...o,...l],{...m,step:i}):null,m&&p?h(o,{...m,of:a}):null,f?h(f,{step:`weekday_hour`}):null])
,[re,ie]=p?[ee.total,te?.total]:[y.total,b?.total]
;return{selection:e,now:t,previous:m,table:ee,series:y,previousSeries:b,weekdays:ne,total:re,previousTotal:ie}}
var il=[`conversations`,`participants`,`intervals`,`chat_session_fact`]
,al={csv:`CSV`,parquet:`Parquet`}
;async function ol(e,t){let n=()=>Promise.reject(new at(0))
,r={Authorization:`Bearer ${s.peek()?.token}`}
,i=await fetch(new URL(e,l),{headers:r}).catch(n)
;if(!i.ok)throw new at(i.status,await i.json().catch(()=>null));let a=URL.createObjectURL(await i.blob().catch(n))
;Object.assign(document.createElement(`a`),{href:a,download:t}).click(),setTimeout(()=>URL.revokeObjectURL(a),6e4)
}
function sl({selection:e,run:t}){let{range:n,zone:i,group:a,step:o,filters:s}=e
,c=(e,r,i,a)=>C(`div`,{class:`row`,children:[C(`span`,{class:`grow`,children:e}),Object.entries(al).map(([o,s])=>{let c=`${i}?${q({...a,format:o,bom:o===`csv`?`true`:``})}`
,l=()=>ol(c,`${r}_${n.from}_${n.to}.${o}`)
;return C(et,{small:!0,"aria-label":`${e}: ${s}`,onClick:()=>t(l),children:s},o)})]},r)
,l=(t,n,r)=>c(t,`report-by-${n}`,`v1/statistics`,{...K(e),...r})
,u={from:n.from,to:n.to,zone:i,unit:s.unit}
;return C(g,{label:O(`download`),icon:r,worded:!0,children:[C(`p`,{children:O(`download.report`)}),l(O(`download.table`,{dimension:O(`one.${a}`)}),a,{of:a}),l(O(`download.series`),o,{step:o}),_.value&&C(`p`,{children:O(`download.datasets`)}),_.value&&il.map(e=>c(O(`download.${e}`),e,`v1/statistics/export`,{...u,dataset:e}))]})}
var $=e=>E(e,{step:!0})
,cl=[Intl.DateTimeFormat().resolvedOptions().timeZone,`UTC`,...Intl.supportedValuesOf(`timeZone`)]
;function ll({selection:e,defaultZone:t}){let{tab:n,zone:r,time:i,threshold:a,filters:o}=e
,s=new Set([t,...cl,r])
;return C(`div`,{class:`report-filters`,role:`group`,"aria-label":O(`filters`),children:[C(ul,{selection:e}),W[n].filters.map(e=>C(dl,{dimension:e,filters:o},e)),Object.keys(o).length>0&&C(et,{small:!0,bare:!0,onClick:()=>$(Object.fromEntries(aa.map(e=>[e,``]))),children:O(`filters.clear`)}),C(`span`,{class:`grow`}),ua(n)&&(n===`queues`||a)&&C(X,{label:O(`threshold`),value:a,isActive:a!==``,options:[[``,O(`threshold.configured`)],...la.map(e=>[e,O(`threshold.within`,{time:j(e*1e3,`duration`)})])],onChange:e=>$({service_level:e})}),C(X,{label:O(`zone`),value:r,options:[...s].map(e=>[e,e.replaceAll(`_`,` `)]),onChange:e=>$({zone:e})}),C(ns,{label:O(`time`),value:i,options:[[`clock`,O(`time.clock`)],[`business`,O(`time.business`)]],onChange:e=>$({time:e})})]})}
function ul({selection:{preset:e,range:t}}){let n={range:``,from:t.from,to:t.to}
,r=e=>C(`input`,{type:`date`,class:`field`,"aria-label":O(`range.${e}`),value:t[e],onChange:({currentTarget:{value:t}})=>sr(t)&&E({...n,[e]:t})})
;return C(p,{children:[C(X,{label:O(`range`),value:e,options:[...oi,`custom`].map(e=>[e,O(`range.${e}`)]),onChange:e=>$(e===`custom`?n:{range:e,from:``,to:``,step:``})}),e===`custom`&&[r(`from`),r(`to`)]]})}
function dl({dimension:e,filters:t}){let n=t[e]??``
,r=e===`agent`&&!_.value?[]:uo(e,t.unit)
;if(!n&&r.length<(e===`tag`?1:2))return null;let i=[...new Set([...r,n])].flatMap(t=>t?[[t,lo(e,t)]]:[])
;return i.sort(([,e],[,t])=>e.localeCompare(t)),C(X,{label:O(`one.${e}`),value:n,isActive:n!==``,options:[[``,O(`all.${e}`)],...i],onChange:t=>$({[e]:t})})}
var eu={count:`count`,milliseconds:`duration`,ratio:`ratio`,number:`decimal`}
,tu={abandon_rate:`abandoned`,transfer_rate:`transfers`}
,nu=class{constructor(e,t){this.data=e,this.tab=W[e.selection.tab],this.metrics=new Map([...t.metrics,...t.breakdowns].map(e=>[e.name,e])),this.target=ot(e.table.rows.map(e=>this.targetOf(e))),this.totalScope=this.tab.tilesFromTable?{of:e.selection.group}:{}
}
targetOf({service_level_target:e}){return e===void 0||this.data.selection.threshold?null:e/100}
kind(e){return eu[this.metrics.get(e)?.unit??`number`]}
column(e){let t=an(e)||this.metrics.get(e)?.definition
;return{key:e,title:O(`metric.${e}`),definition:t}}
cell(e,t,n,r=this.target){let i=t?.metrics[e]??null
;return{...this.linked(e,i,n),heat:e===`service_level`?oe(i,r):``}}
linked(e,t,n){let r=this.kind(e)
,i=tu[e]
,a=t!==null&&(t>0||r!==`count`&&!i)
,o=O(`metric.${e}`)
,s={metric:i??e,label:o,...K(this.data.selection),...n}
,c=a&&this.metrics.get(e)?.drill_down
;return{value:t,text:j(t,r),href:c?`${u({view:`all`})}&${q(s)}`:void 0}}
part(e,t,n){let r=`${O(`metric.${e}`)}: ${n}`
;return this.linked(e,this.data.total.breakdowns[e]?.[t]??0,{...this.totalScope,part:t,label:r})}
}
,ru=6e4
,iu=1e4
,au=31
;function ou(){let e=s.value
;return e?C(su,{who:e},e.agent):C(h,{})}
function su({who:e}){let n=de(()=>new t(e,{store:new f(`sessionStorage`,`holdfast.reports.`),onFrame:()=>{},onConnect:()=>void ct()}),[])
;d(()=>(n.start(),()=>n.stop()),[]);
let r=y(!1)
,i=re(()=>lu(r,ue(`GET /v1/statistics/metrics`,{})),``)
;return C(o,{page:`reports`,socket:n,children:C(`main`,{class:`reports`,onClick:cu,children:i.data.value?C(du,{catalog:i.data.value}):C(p,{children:[C(`h1`,{children:O(`title`)}),i.problem.value?C(nd,{problem:i.problem.value}):C(ed,{isRetrying:r.value})]})})})}
function cu(e){let t=e.target.closest(`a`)?.getAttribute(`href`)
;if(!t?.startsWith(`?`)||e.ctrlKey||e.metaKey||e.shiftKey)return;e.preventDefault();
let n=Object.keys(x.value).map(e=>[e,``])
;E(Object.fromEntries([...n,...new URLSearchParams(t)]),{step:!0})
}
async function lu(e,t){try{let n=await t
;return e.value=!1,n}catch(t){throw e.value=t instanceof at&&t.retryable,t}}
function uu(e){let t=y(!1)
,[n,r]=c(0)
,{data:i,problem:a}=re(async()=>e.error?null:lu(t,rl(e,b.now())),JSON.stringify(e),n)
,o=m(null)
;return(i.value||a.value)&&(o.current=i.value),d(()=>{let{series:n,now:a=0}=i.value??{}
,o=n&&Date.parse(n.to)>a-864e5
,s=R(e.range.from,e.range.to)<=au
;if(!n?.backfilling&&!(o&&s))return;let c=setInterval(()=>document.hidden||t.peek()||r(e=>e+1),n?.backfilling&&s?iu:ru)
;return()=>clearInterval(c)},[i.value]),{loaded:o.current,isBusy:!i.value,problem:a.value,isRetrying:t.value}}
function du({catalog:e}){let t=eo(x.value,{zone:e.zone,now:b.now(),isSupervisor:_.value})
,{loaded:n,isBusy:r,problem:i,isRetrying:a}=uu(t)
,o=ne(td)
,s=()=>t.error?C(Q,{title:O(`error.title`),text:O(`error.${t.error}`,{count:B})}):i?C(nd,{problem:i}):n?C(sc,{view:new nu(n,e),isBusy:r}):C(ed,{isRetrying:a})
,c=[n&&a&&O(`retrying`),o.error.value&&O(`download.failed`,{reason:o.error.value})]
;return C(p,{children:[C(`header`,{children:[C(`h1`,{children:O(`title`)}),C(`nav`,{class:`report-tabs`,"aria-label":O(`title`),children:ca(_.value).map(e=>C(`a`,{href:`?${q({...x.value,tab:e})}`,"aria-current":e===t.tab?`page`:void 0,children:O(e===`agents`&&!_.value?`tab.own`:`tab.${e}`)},e))}),C(`span`,{class:`soft`,role:`status`,children:o.busy.value&&O(`download.busy`)}),e.sample&&C(`span`,{class:`chip`,children:O(`sample`)}),!t.error&&C(sl,{selection:t,run:o.run})]}),C(ll,{selection:t,defaultZone:e.zone}),c.some(Boolean)&&C(`p`,{class:`report-notice`,role:`alert`,children:c.filter(Boolean).join(` `)}),s()]})}
function ed({isRetrying:e}){return C(`p`,{class:`report-state`,role:`status`,children:O(e?`retrying`:`loading`)})}
function td(e){return e.status===403?O(`error.forbidden`):e.code===`malformed_query`?O(`error.query`,{detail:se(e.detail??``)}):ee(e)}
function nd({problem:e}){return e.code===`level_too_low`?C(Q,{title:O(`level.title`),text:O(`level.text`)}):C(Q,{title:O(`error.title`),text:td(e.details),children:location.search&&C(`a`,{href:`?`,children:O(`error.reset`)})})}
export{rr as C,O as D,ar as E,ln as S,j as T,ta as _,Y as a,er as b,ao as c,K as d,G as f,ia as g,la as h,ts as i,oo as l,U as m,as as n,so as o,q as p,X as r,lo as s,ou as t,ro as u,ii as v,ir as w,tr as x,nr as y};