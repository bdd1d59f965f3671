import{C as e,Cn as t,Ct as n,En as r,J as i,Kr as a,Nn as o,Or as s,R as c,Vn as l,Xn as u,Y as d,Yr as f,ct as p,d as m,di as h,h as g,it as _,li as v,ni as y,nr as b,nt as x,pt as S,qr as C,rt as w,u as T,ui as E,wr as D,yr as O,zn as k}from"./shared.js";import{d as A,f as j,n as M,s as N,t as P}from"./board.js";var F=4
,I=432e5
,L=(e,t)=>t.getHours()===F&&t.getTime()-e>I
;function R(e){let t=t=>e.reduce((e,n)=>e+n[t],0)
,n=(e,t)=>t?e/t:null
,r=e.filter(e=>e.service_level_base>0)
;return{offered:t(`offered`),answered:t(`answered`),abandoned:t(`abandoned`),serviceLevel:n(t(`answered_in_time`),t(`service_level_base`)),target:T(r.map(e=>e.service_level_target/100)),asaMs:n(t(`answered_wait_ms`),t(`answered`))}}
var z=(e,t)=>e.toLocaleString(a.value,{style:`percent`,minimumFractionDigits:t})
;function B({queues:e}){let t=R(e)
,{target:n,asaMs:i}=t
,o=S(()=>u(`GET /v1/statistics/metrics`,{}),``).data.value
,s=e=>r(`div`,{"data-metric":e,children:[r(`dt`,{children:j(`today.${e}`)}),r(`dd`,{children:t[e].toLocaleString(a.value)})]})
;return r(`section`,{class:`card today`,children:[r(`h2`,{children:[j(`today.title`),o?.sample&&r(`small`,{children:j(`today.sample`)})]}),r(`dl`,{children:[s(`offered`),s(`answered`),s(`abandoned`),r(`div`,{"data-metric":`service_level`,children:[r(`dt`,{children:n===null?j(`today.level`):j(`today.levelTarget`,{target:z(n,0)})}),r(`dd`,{children:r(V,{queues:e})})]}),r(`div`,{"data-metric":`asa`,children:[r(`dt`,{children:j(`today.asa`)}),r(`dd`,{children:i===null?`–`:x(i/1e3)})]})]})]})}
function V({queues:e}){let{serviceLevel:n,target:i}=R(e)
,a=m(n,i)
;return r(`span`,{class:`time ${a}`,children:[a&&r(t,{}),n===null?`–`:z(n,1),a&&r(`span`,{class:`unseen`,children:[`, `,j(`today.missed`)]})]})}
var H=8
;function U({who:t}){let i=f(null)
;v(()=>void n(),[]);
let a=y(()=>{let e=new c(t,{store:new O(`sessionStorage`,`holdfast.wall.`),onFrame:e=>{e.board&&(i.value=e.board)
},onConnect:()=>{k(),e.send({op:`follow`,id:D(),what:`board`})
}})
;return e},[])
;v(()=>{a.start();
let e=[_(()=>a.lastReceivedAt),function(){let e=Date.now()
,t=setInterval(async()=>{L(e,new Date)&&await u(`GET /v1/agents/me`,{}).then(()=>!0,()=>!1)&&location.reload()
},6e4)
;return()=>clearInterval(t)}(),function(){let e=()=>{document.visibilityState===`visible`&&navigator.wakeLock?.request(`screen`).catch(()=>null)
}
;return e(),document.addEventListener(`visibilitychange`,e),()=>document.removeEventListener(`visibilitychange`,e)}()]
;return()=>{a.stop();
for(let t
 of e)t()
}},[]);
let s=e.value.unit??``
,l=o.value?.units.find(e=>e.unit===s)?.title||s
;return r(`main`,{class:`wall ${w.value?``:`lost`}`,children:[r(`h1`,{class:`unseen`,children:j(`wall.title`)}),i.value?r(W,{board:P(i.value,s)}):r(`p`,{role:`status`,children:j(`board.waits`)}),r(`footer`,{children:[r(d,{}),r(`span`,{class:`grow`}),r(`span`,{children:l||j(`wall.everything`)})]})]})}
function W({board:e}){let t=e.today?.queues
,n=N(e)
;return r(E,{children:[r(M,{board:e,backlog:n,trend:{}}),t&&r(B,{queues:t}),r(`section`,{class:`card`,children:r(`table`,{children:[r(`thead`,{children:r(`tr`,{children:[r(`th`,{scope:`col`,children:j(`queues.name`)}),r(`th`,{scope:`col`,class:`n`,children:j(`queues.line`)}),r(`th`,{scope:`col`,class:`n`,children:j(`queues.longest`)}),r(`th`,{scope:`col`,class:`n`,children:j(`queues.room`)}),t&&r(E,{children:[r(`th`,{scope:`col`,class:`n`,children:j(`today.queueOffered`)}),r(`th`,{scope:`col`,class:`n`,children:j(`today.queueLevel`)})]})]})}),r(`tbody`,{children:A(e.queues).slice(0,H).map(e=>r(G,{row:e,today:t?.filter(({queue:t})=>t===e.queue)},e.queue))})]})})]})}
function G({row:{queue:e,waiting:t,longest_since:n,ready:i},today:a}){let o=g(n)
;return r(`tr`,{class:o.heat,children:[r(`th`,{scope:`row`,children:[r(`span`,{class:`tide ${o.heat}`,style:{"--t":o.part}}),r(`span`,{dir:`auto`,children:l(e)})]}),r(`td`,{class:`n`,children:t}),r(`td`,{class:`n time`,children:n?p(o.seconds):`–`}),r(`td`,{class:`n ${t>0&&i===0?`bad`:``}`,children:i}),a&&r(E,{children:[r(`td`,{class:`n`,children:a[0]?.offered??0}),r(`td`,{class:`n`,children:r(V,{queues:a})})]})]})}
var K=document.getElementById(`page`)
;await C(navigator.languages,s),K&&h(r(function(){let e=b.value
;return e?r(U,{who:e},e.agent):r(i,{})},{}),K);
