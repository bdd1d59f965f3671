import{A as e,B as t,Br as j,En as r,J as D,Jn as M,Lr as o,Nn as N,Q as c,Rr as l,V,Vn as d,Y as _,a,at as m,ei as h,et as g,f,gn as v,gt as y,hr as b,i,jn as S,ni as C,qr as w,ti as T,ur as E,x,yn as O,yr as k}from"./shared.js";import{f as A,n,p,s,t as P}from"./board.js";var F=4
,I=432e5
,L=(e,t)=>t.getHours()===F&&t.getTime()-e>I
;function R(e){let t=t=>e.reduce((e,j)=>e+j[t],0)
,j=(e,t)=>t?e/t:null
,r=e.filter(e=>e.service_level_base>0)
;return{offered:t(`offered`),answered:t(`answered`),abandoned:t(`abandoned`),serviceLevel:j(t(`answered_in_time`),t(`service_level_base`)),target:i(r.map(e=>e.service_level_target/100)),asaMs:j(t(`answered_wait_ms`),t(`answered`))}}
var z=(e,t)=>e.toLocaleString(o.value,{style:`percent`,minimumFractionDigits:t})
;function B({queues:e}){let t=R(e)
,{target:j,asaMs:r}=t
,M=m(()=>d(`GET /v1/statistics/metrics`,{}),``).data.value
,N=e=>O(`div`,{"data-metric":e,children:[O(`dt`,{children:p(`today.${e}`)}),O(`dd`,{children:t[e].toLocaleString(o.value)})]})
;return O(`section`,{class:`card today`,children:[O(`h2`,{children:[p(`today.title`),M?.sample&&O(`small`,{children:p(`today.sample`)})]}),O(`dl`,{children:[N(`offered`),N(`answered`),N(`abandoned`),O(`div`,{"data-metric":`service_level`,children:[O(`dt`,{children:j===null?p(`today.level`):p(`today.levelTarget`,{target:z(j,0)})}),O(`dd`,{children:O(u,{queues:e})})]}),O(`div`,{"data-metric":`asa`,children:[O(`dt`,{children:p(`today.asa`)}),O(`dd`,{children:r===null?`–`:D(r/1e3)})]})]})]})}
function u({queues:e}){let{serviceLevel:t,target:j}=R(e)
,r=a(t,j)
;return O(`span`,{class:`time ${r}`,children:[r&&O(v,{}),t===null?`–`:z(t,1),r&&O(`span`,{class:`unseen`,children:[`, `,p(`today.missed`)]})]})}
function H({user:t}){let D=j(null)
;h(()=>void y(),[]);
let M=w(()=>{let j=new e(t,{store:new E(`sessionStorage`,`holdfast.wall.`),onFrame:e=>{e.board&&(D.value=e.board)
},onConnect:()=>{S(),j.send({op:`follow`,id:b(),what:`board`})
}})
;return j},[])
;h(()=>{M.start();
let e=[c(()=>M.lastReceivedAt),function(){let e=Date.now()
,t=setInterval(async()=>{L(e,new Date)&&await d(`GET /v1/agents/me`,{}).then(()=>!0,()=>!1)&&location.reload()
},6e4)
;return()=>clearInterval(t)}(),function(){let e=()=>{document.visibilityState===`visible`&&navigator.wakeLock?.request(`screen`).catch(()=>null)
}
;return e(),document.addEventListener(`visibilitychange`,e),()=>document.removeEventListener(`visibilitychange`,e)}()]
;return()=>{M.stop();
for(let t
 of e)t()
}},[]);
let o=x.value.unit??``
,N=r.value?.units.find(e=>e.unit===o)?.title||o
;return O(`main`,{class:`wall ${_.value?``:`lost`}`,children:[O(`h1`,{class:`unseen`,children:p(`wall.title`)}),D.value?O(U,{board:P(D.value,o)}):O(`p`,{role:`status`,children:p(`board.waits`)}),O(`footer`,{children:[O(V,{}),O(`span`,{class:`grow`}),O(`span`,{children:N||p(`wall.everything`)})]})]})}
function U({board:e}){let t=e.today?.queues
,j=s(e)
;return O(T,{children:[O(n,{board:e,backlog:j,trend:{}}),t&&O(B,{queues:t}),O(`section`,{class:`card`,children:O(`table`,{children:[O(`thead`,{children:O(`tr`,{children:[O(`th`,{scope:`col`,children:p(`queues.name`)}),O(`th`,{scope:`col`,class:`n`,children:p(`queues.line`)}),O(`th`,{scope:`col`,class:`n`,children:p(`queues.longest`)}),O(`th`,{scope:`col`,class:`n`,children:p(`queues.room`)}),t&&O(T,{children:[O(`th`,{scope:`col`,class:`n`,children:p(`today.queueOffered`)}),O(`th`,{scope:`col`,class:`n`,children:p(`today.queueLevel`)})]})]})}),O(`tbody`,{children:A(e.queues).slice(0,8).map(e=>O(W,{row:e,today:t?.filter(({queue:t})=>t===e.queue)},e.queue))})]})})]})}
function W({row:{queue:e,waiting:t,longest_since:j,ready:r},today:D}){let M=f(j)
;return O(`tr`,{class:M.heat,children:[O(`th`,{scope:`row`,children:[O(`span`,{class:`tide ${M.heat}`,style:{"--t":M.part}}),O(`span`,{dir:`auto`,children:N(e)})]}),O(`td`,{class:`n`,children:t}),O(`td`,{class:`n time`,children:j?g(M.seconds):`–`}),O(`td`,{class:`n ${t>0&&r===0?`bad`:``}`,children:r}),D&&O(T,{children:[O(`td`,{class:`n`,children:D[0]?.offered??0}),O(`td`,{class:`n`,children:O(u,{queues:D})})]})]})}
var G=document.getElementById(`page`)
;await l(navigator.languages,k),G&&C(O(function(){let e=M.value
;return e?O(H,{user:e},e.agent):O(t,{})},{}),G);
