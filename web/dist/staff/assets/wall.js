import{A as e,An as t,B,Br as r,En as S,J as M,Lr as o,Mn as N,Rr as c,V,Vn as u,X as d,Y as v,a,at as m,b,ei as g,et as _,f,gn as y,gt as h,hr as x,i,ni as C,qn as w,qr as T,ti as E,ur as D,yn as O,yr as k}from"./shared.js";import{f as A,n,p,s,t as P}from"./board.js";var F=4
,I=432e5
,L=(e,t)=>t.getHours()===F&&t.getTime()-e>I
;function R(e){let t=t=>e.reduce((e,B)=>e+B[t],0)
,B=(e,t)=>t?e/t:null
,r=e.filter(e=>e.service_level_base>0)
;return{offered:t(`offered`),answered:t(`answered`),abandoned:t(`abandoned`),serviceLevel:B(t(`answered_in_time`),t(`service_level_base`)),target:i(r.map(e=>e.service_level_target/100)),asaMs:B(t(`answered_wait_ms`),t(`answered`))}}
var z=(e,t)=>e.toLocaleString(o.value,{style:`percent`,minimumFractionDigits:t})
;function j({queues:e}){let t=R(e)
,{target:B,asaMs:r}=t
,S=m(()=>u(`GET /v1/statistics/metrics`,{}),``).data.value
,N=e=>O(`div`,{"data-metric":e,children:[O(`dt`,{children:p(`today.${e}`)}),O(`dd`,{children:t[e].toLocaleString(o.value)})]})
;return O(`section`,{class:`card today`,children:[O(`h2`,{children:[p(`today.title`),S?.sample&&O(`small`,{children:p(`today.sample`)})]}),O(`dl`,{children:[N(`offered`),N(`answered`),N(`abandoned`),O(`div`,{"data-metric":`service_level`,children:[O(`dt`,{children:B===null?p(`today.level`):p(`today.levelTarget`,{target:z(B,0)})}),O(`dd`,{children:O(l,{queues:e})})]}),O(`div`,{"data-metric":`asa`,children:[O(`dt`,{children:p(`today.asa`)}),O(`dd`,{children:r===null?`–`:M(r/1e3)})]})]})]})}
function l({queues:e}){let{serviceLevel:t,target:B}=R(e)
,r=a(t,B)
;return O(`span`,{class:`time ${r}`,children:[r&&O(y,{}),t===null?`–`:z(t,1),r&&O(`span`,{class:`unseen`,children:[`, `,p(`today.missed`)]})]})}
function H({who:B}){let M=r(null)
;g(()=>void h(),[]);
let o=T(()=>{let r=new e(B,{store:new D(`sessionStorage`,`holdfast.wall.`),onFrame:e=>{e.board&&(M.value=e.board)
},onConnect:()=>{t(),r.send({op:`follow`,id:x(),what:`board`})
}})
;return r},[])
;g(()=>{o.start();
let e=[d(()=>o.lastReceivedAt),function(){let e=Date.now()
,t=setInterval(async()=>{L(e,new Date)&&await u(`GET /v1/agents/me`,{}).then(()=>!0,()=>!1)&&location.reload()
},6e4)
;return()=>clearInterval(t)}(),function(){let e=()=>{document.visibilityState===`visible`&&navigator.wakeLock?.request(`screen`).catch(()=>null)
}
;return e(),document.addEventListener(`visibilitychange`,e),()=>document.removeEventListener(`visibilitychange`,e)}()]
;return()=>{o.stop();
for(let t
 of e)t()
}},[]);
let N=b.value.unit??``
,c=S.value?.units.find(e=>e.unit===N)?.title||N
;return O(`main`,{class:`wall ${v.value?``:`lost`}`,children:[O(`h1`,{class:`unseen`,children:p(`wall.title`)}),M.value?O(U,{board:P(M.value,N)}):O(`p`,{role:`status`,children:p(`board.waits`)}),O(`footer`,{children:[O(V,{}),O(`span`,{class:`grow`}),O(`span`,{children:c||p(`wall.everything`)})]})]})}
function U({board:e}){let t=e.today?.queues
,B=s(e)
;return O(E,{children:[O(n,{board:e,backlog:B,trend:{}}),t&&O(j,{queues:t}),O(`section`,{class:`card`,children:O(`table`,{children:[O(`thead`,{children:O(`tr`,{children:[O(`th`,{scope:`col`,children:p(`queues.name`)}),O(`th`,{scope:`col`,class:`n`,children:p(`queues.line`)}),O(`th`,{scope:`col`,class:`n`,children:p(`queues.longest`)}),O(`th`,{scope:`col`,class:`n`,children:p(`queues.room`)}),t&&O(E,{children:[O(`th`,{scope:`col`,class:`n`,children:p(`today.queueOffered`)}),O(`th`,{scope:`col`,class:`n`,children:p(`today.queueLevel`)})]})]})}),O(`tbody`,{children:A(e.queues).slice(0,8).map(e=>O(W,{row:e,today:t?.filter(({queue:t})=>t===e.queue)},e.queue))})]})})]})}
function W({row:{queue:e,waiting:t,longest_since:B,ready:r},today:S}){let M=f(B)
;return O(`tr`,{class:M.heat,children:[O(`th`,{scope:`row`,children:[O(`span`,{class:`tide ${M.heat}`,style:{"--t":M.part}}),O(`span`,{dir:`auto`,children:N(e)})]}),O(`td`,{class:`n`,children:t}),O(`td`,{class:`n time`,children:B?_(M.seconds):`–`}),O(`td`,{class:`n ${t>0&&r===0?`bad`:``}`,children:r}),S&&O(E,{children:[O(`td`,{class:`n`,children:S[0]?.offered??0}),O(`td`,{class:`n`,children:O(l,{queues:S})})]})]})}
var G=document.getElementById(`page`)
;await c(navigator.languages,k),G&&C(O(function(){let e=w.value
;return e?O(H,{who:e},e.agent):O(B,{})},{}),G);
