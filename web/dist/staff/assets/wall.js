import{C as e,Cn as t,Ct as n,En as r,Er as i,Gr as a,J as o,Jn as s,Ln as c,Nn as l,R as u,Sr as d,Wr as f,Y as p,_r as m,c as h,ci as g,ct as _,ei as v,er as y,h as b,it as x,li as S,nt as C,pt as w,qr as T,rt as E,s as D,si as O,zn as k}from"./shared.js";import{f as A,n as j,p as M,s as N,t as P}from"./board.js";var F=4
,I=432e5
,L=(e,t)=>t.getHours()===F&&t.getTime()-e>I
;function R(e){let t=t=>e.reduce((e,n)=>e+n[t],0)
,n=(e,t)=>t?e/t:null
,r=e.filter(e=>e.service_level_base>0)
;return{offered:t(`offered`),answered:t(`answered`),abandoned:t(`abandoned`),serviceLevel:n(t(`answered_in_time`),t(`service_level_base`)),target:D(r.map(e=>e.service_level_target/100)),asaMs:n(t(`answered_wait_ms`),t(`answered`))}}
var z=(e,t)=>e.toLocaleString(f.value,{style:`percent`,minimumFractionDigits:t})
;function B({queues:e}){let t=R(e)
,{target:n,asaMs:i}=t
,a=w(()=>s(`GET /v1/statistics/metrics`,{}),``).data.value
,o=e=>r(`div`,{"data-metric":e,children:[r(`dt`,{children:M(`today.${e}`)}),r(`dd`,{children:t[e].toLocaleString(f.value)})]})
;return r(`section`,{class:`card today`,children:[r(`h2`,{children:[M(`today.title`),a?.sample&&r(`small`,{children:M(`today.sample`)})]}),r(`dl`,{children:[o(`offered`),o(`answered`),o(`abandoned`),r(`div`,{"data-metric":`service_level`,children:[r(`dt`,{children:n===null?M(`today.level`):M(`today.levelTarget`,{target:z(n,0)})}),r(`dd`,{children:r(V,{queues:e})})]}),r(`div`,{"data-metric":`asa`,children:[r(`dt`,{children:M(`today.asa`)}),r(`dd`,{children:i===null?`–`:C(i/1e3)})]})]})]})}
function V({queues:e}){let{serviceLevel:n,target:i}=R(e)
,a=h(n,i)
;return r(`span`,{class:`time ${a}`,children:[a&&r(t,{}),n===null?`–`:z(n,1),a&&r(`span`,{class:`unseen`,children:[`, `,M(`today.missed`)]})]})}
var H=8
;function U({who:t}){let i=T(null)
;O(()=>void n(),[]);
let a=v(()=>{let e=new u(t,{store:new m(`sessionStorage`,`holdfast.wall.`),onFrame:e=>{e.board&&(i.value=e.board)
},onConnect:()=>{c(),e.send({op:`follow`,id:d(),what:`board`})
}})
;return e},[])
;O(()=>{a.start();
let e=[x(()=>a.lastReceivedAt),function(){let e=Date.now()
,t=setInterval(async()=>{L(e,new Date)&&await s(`GET /v1/agents/me`,{}).then(()=>!0,()=>!1)&&location.reload()
},6e4)
;return()=>clearInterval(t)}(),function(){let e=()=>{document.visibilityState===`visible`&&navigator.wakeLock?.request(`screen`).catch(()=>null)
}
;return e(),document.addEventListener(`visibilitychange`,e),()=>document.removeEventListener(`visibilitychange`,e)}()]
;return()=>{a.stop();
for(let t
 of e)t()
}},[]);
let o=e.value.unit??``
,f=l.value?.units.find(e=>e.unit===o)?.title||o
;return r(`main`,{class:`wall ${E.value?``:`lost`}`,children:[r(`h1`,{class:`unseen`,children:M(`wall.title`)}),i.value?r(W,{board:P(i.value,o)}):r(`p`,{role:`status`,children:M(`board.waits`)}),r(`footer`,{children:[r(p,{}),r(`span`,{class:`grow`}),r(`span`,{children:f||M(`wall.everything`)})]})]})}
function W({board:e}){let t=e.today?.queues
,n=N(e)
;return r(g,{children:[r(j,{board:e,backlog:n,trend:{}}),t&&r(B,{queues:t}),r(`section`,{class:`card`,children:r(`table`,{children:[r(`thead`,{children:r(`tr`,{children:[r(`th`,{scope:`col`,children:M(`queues.name`)}),r(`th`,{scope:`col`,class:`n`,children:M(`queues.line`)}),r(`th`,{scope:`col`,class:`n`,children:M(`queues.longest`)}),r(`th`,{scope:`col`,class:`n`,children:M(`queues.room`)}),t&&r(g,{children:[r(`th`,{scope:`col`,class:`n`,children:M(`today.queueOffered`)}),r(`th`,{scope:`col`,class:`n`,children:M(`today.queueLevel`)})]})]})}),r(`tbody`,{children:A(e.queues).slice(0,H).map(e=>r(G,{row:e,today:t?.filter(({queue:t})=>t===e.queue)},e.queue))})]})})]})}
function G({row:{queue:e,waiting:t,longest_since:n,ready:i},today:a}){let o=b(n)
;return r(`tr`,{class:o.heat,children:[r(`th`,{scope:`row`,children:[r(`span`,{class:`tide ${o.heat}`,style:{"--t":o.part}}),r(`span`,{dir:`auto`,children:k(e)})]}),r(`td`,{class:`n`,children:t}),r(`td`,{class:`n time`,children:n?_(o.seconds):`–`}),r(`td`,{class:`n ${t>0&&i===0?`bad`:``}`,children:i}),a&&r(g,{children:[r(`td`,{class:`n`,children:a[0]?.offered??0}),r(`td`,{class:`n`,children:r(V,{queues:a})})]})]})}
var K=document.getElementById(`page`)
;await a(navigator.languages,i),K&&S(r(function(){let e=y.value
;return e?r(U,{who:e},e.agent):r(o,{})},{}),K);
