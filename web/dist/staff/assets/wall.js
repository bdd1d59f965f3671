import{Bn as e,C as t,Cn as n,Ct as r,En as i,Hn as a,J as o,Jr as s,Pn as c,R as l,Tr as u,Xr as d,Y as f,Zn as p,br as m,ct as h,d as g,di as _,fi as v,h as y,it as b,kr as x,nt as S,pt as C,qr as w,ri as T,rr as E,rt as D,u as O,ui as k}from"./shared.js";import{d as A,f as j,n as M,s as N,t as P}from"./board.js";var F=4
,I=432e5
,L=(e,t)=>t.getHours()===F&&t.getTime()-e>I
;function R(e){let t=t=>e.reduce((e,n)=>e+n[t],0)
,n=(e,t)=>t?e/t:null
,r=e.filter(e=>e.service_level_base>0)
;return{offered:t(`offered`),answered:t(`answered`),abandoned:t(`abandoned`),serviceLevel:n(t(`answered_in_time`),t(`service_level_base`)),target:O(r.map(e=>e.service_level_target/100)),asaMs:n(t(`answered_wait_ms`),t(`answered`))}}
var z=(e,t)=>e.toLocaleString(w.value,{style:`percent`,minimumFractionDigits:t})
;function B({queues:e}){let t=R(e)
,{target:n,asaMs:r}=t
,a=C(()=>p(`GET /v1/statistics/metrics`,{}),``).data.value
,o=e=>i(`div`,{"data-metric":e,children:[i(`dt`,{children:j(`today.${e}`)}),i(`dd`,{children:t[e].toLocaleString(w.value)})]})
;return i(`section`,{class:`card today`,children:[i(`h2`,{children:[j(`today.title`),a?.sample&&i(`small`,{children:j(`today.sample`)})]}),i(`dl`,{children:[o(`offered`),o(`answered`),o(`abandoned`),i(`div`,{"data-metric":`service_level`,children:[i(`dt`,{children:n===null?j(`today.level`):j(`today.levelTarget`,{target:z(n,0)})}),i(`dd`,{children:i(V,{queues:e})})]}),i(`div`,{"data-metric":`asa`,children:[i(`dt`,{children:j(`today.asa`)}),i(`dd`,{children:r===null?`–`:S(r/1e3)})]})]})]})}
function V({queues:e}){let{serviceLevel:t,target:r}=R(e)
,a=g(t,r)
;return i(`span`,{class:`time ${a}`,children:[a&&i(n,{}),t===null?`–`:z(t,1),a&&i(`span`,{class:`unseen`,children:[`, `,j(`today.missed`)]})]})}
var H=8
;function U({who:n}){let a=d(null)
;k(()=>void r(),[]);
let o=T(()=>{let t=new l(n,{store:new m(`sessionStorage`,`holdfast.wall.`),onFrame:e=>{e.board&&(a.value=e.board)
},onConnect:()=>{e(),t.send({op:`follow`,id:u(),what:`board`})
}})
;return t},[])
;k(()=>{o.start();
let e=[b(()=>o.lastReceivedAt),function(){let e=Date.now()
,t=setInterval(async()=>{L(e,new Date)&&await p(`GET /v1/agents/me`,{}).then(()=>!0,()=>!1)&&location.reload()
},6e4)
;return()=>clearInterval(t)}(),function(){let e=()=>{document.visibilityState===`visible`&&navigator.wakeLock?.request(`screen`).catch(()=>null)
}
;return e(),document.addEventListener(`visibilitychange`,e),()=>document.removeEventListener(`visibilitychange`,e)}()]
;return()=>{o.stop();
for(let t
 of e)t()
}},[]);
let s=t.value.unit??``
,h=c.value?.units.find(e=>e.unit===s)?.title||s
;return i(`main`,{class:`wall ${D.value?``:`lost`}`,children:[i(`h1`,{class:`unseen`,children:j(`wall.title`)}),a.value?i(W,{board:P(a.value,s)}):i(`p`,{role:`status`,children:j(`board.waits`)}),i(`footer`,{children:[i(f,{}),i(`span`,{class:`grow`}),i(`span`,{children:h||j(`wall.everything`)})]})]})}
function W({board:e}){let t=e.today?.queues
,n=N(e)
;return i(_,{children:[i(M,{board:e,backlog:n,trend:{}}),t&&i(B,{queues:t}),i(`section`,{class:`card`,children:i(`table`,{children:[i(`thead`,{children:i(`tr`,{children:[i(`th`,{scope:`col`,children:j(`queues.name`)}),i(`th`,{scope:`col`,class:`n`,children:j(`queues.line`)}),i(`th`,{scope:`col`,class:`n`,children:j(`queues.longest`)}),i(`th`,{scope:`col`,class:`n`,children:j(`queues.room`)}),t&&i(_,{children:[i(`th`,{scope:`col`,class:`n`,children:j(`today.queueOffered`)}),i(`th`,{scope:`col`,class:`n`,children:j(`today.queueLevel`)})]})]})}),i(`tbody`,{children:A(e.queues).slice(0,H).map(e=>i(G,{row:e,today:t?.filter(({queue:t})=>t===e.queue)},e.queue))})]})})]})}
function G({row:{queue:e,waiting:t,longest_since:n,ready:r},today:o}){let s=y(n)
;return i(`tr`,{class:s.heat,children:[i(`th`,{scope:`row`,children:[i(`span`,{class:`tide ${s.heat}`,style:{"--t":s.part}}),i(`span`,{dir:`auto`,children:a(e)})]}),i(`td`,{class:`n`,children:t}),i(`td`,{class:`n time`,children:n?h(s.seconds):`–`}),i(`td`,{class:`n ${t>0&&r===0?`bad`:``}`,children:r}),o&&i(_,{children:[i(`td`,{class:`n`,children:o[0]?.offered??0}),i(`td`,{class:`n`,children:i(V,{queues:o})})]})]})}
var K=document.getElementById(`page`)
;await s(navigator.languages,x),K&&v(i(function(){let e=E.value
;return e?i(U,{who:e},e.agent):i(o,{})},{}),K);
