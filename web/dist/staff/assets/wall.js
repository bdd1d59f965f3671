import{Br as e,C as t,Cn as n,Ct as r,En as i,J as a,Nn as o,R as s,Sr as c,Ur as l,Vn as u,Vr as d,Xn as f,Xr as p,Y as m,ai as h,ct as g,d as _,h as v,ii as y,it as b,nr as x,nt as S,pr as C,pt as w,ri as T,rt as E,u as D,vr as O,zn as k}from"./shared.js";import{d as A,f as j,n as M,s as N,t as P}from"./board.js";var F=4
,I=432e5
,L=(e,t)=>t.getHours()===F&&t.getTime()-e>I
;function R(e){let t=t=>e.reduce((e,n)=>e+n[t],0)
,n=(e,t)=>t?e/t:null
,r=e.filter(e=>e.service_level_base>0)
;return{offered:t(`offered`),answered:t(`answered`),abandoned:t(`abandoned`),serviceLevel:n(t(`answered_in_time`),t(`service_level_base`)),target:D(r.map(e=>e.service_level_target/100)),asaMs:n(t(`answered_wait_ms`),t(`answered`))}}
var z=(t,n)=>t.toLocaleString(e.value,{style:`percent`,minimumFractionDigits:n})
;function B({queues:t}){let n=R(t)
,{target:r,asaMs:a}=n
,o=w(()=>f(`GET /v1/statistics/metrics`,{}),``).data.value
,s=t=>i(`div`,{"data-metric":t,children:[i(`dt`,{children:j(`today.${t}`)}),i(`dd`,{children:n[t].toLocaleString(e.value)})]})
;return i(`section`,{class:`card today`,children:[i(`h2`,{children:[j(`today.title`),o?.sample&&i(`small`,{children:j(`today.sample`)})]}),i(`dl`,{children:[s(`offered`),s(`answered`),s(`abandoned`),i(`div`,{"data-metric":`service_level`,children:[i(`dt`,{children:r===null?j(`today.level`):j(`today.levelTarget`,{target:z(r,0)})}),i(`dd`,{children:i(V,{queues:t})})]}),i(`div`,{"data-metric":`asa`,children:[i(`dt`,{children:j(`today.asa`)}),i(`dd`,{children:a===null?`–`:S(a/1e3)})]})]})]})}
function V({queues:e}){let{serviceLevel:t,target:r}=R(e)
,a=_(t,r)
;return i(`span`,{class:`time ${a}`,children:[a&&i(n,{}),t===null?`–`:z(t,1),a&&i(`span`,{class:`unseen`,children:[`, `,j(`today.missed`)]})]})}
var H=8
;function U({who:e}){let n=l(null)
;T(()=>void r(),[]);
let a=p(()=>{let t=new s(e,{store:new C(`sessionStorage`,`holdfast.wall.`),onFrame:e=>{e.board&&(n.value=e.board)
},onConnect:()=>{k(),t.send({op:`follow`,id:O(),what:`board`})
}})
;return t},[])
;T(()=>{a.start();
let e=[b(()=>a.lastReceivedAt),function(){let e=Date.now()
,t=setInterval(async()=>{L(e,new Date)&&await f(`GET /v1/agents/me`,{}).then(()=>!0,()=>!1)&&location.reload()
},6e4)
;return()=>clearInterval(t)}(),function(){let e=()=>{document.visibilityState===`visible`&&navigator.wakeLock?.request(`screen`).catch(()=>null)
}
;return e(),document.addEventListener(`visibilitychange`,e),()=>document.removeEventListener(`visibilitychange`,e)}()]
;return()=>{a.stop();
for(let t
 of e)t()
}},[]);
let c=t.value.unit??``
,u=o.value?.units.find(e=>e.unit===c)?.title||c
;return i(`main`,{class:`wall ${E.value?``:`lost`}`,children:[i(`h1`,{class:`unseen`,children:j(`wall.title`)}),n.value?i(W,{board:P(n.value,c)}):i(`p`,{role:`status`,children:j(`board.waits`)}),i(`footer`,{children:[i(m,{}),i(`span`,{class:`grow`}),i(`span`,{children:u||j(`wall.everything`)})]})]})}
function W({board:e}){let t=e.today?.queues
,n=N(e)
;return i(y,{children:[i(M,{board:e,backlog:n,trend:{}}),t&&i(B,{queues:t}),i(`section`,{class:`card`,children:i(`table`,{children:[i(`thead`,{children:i(`tr`,{children:[i(`th`,{scope:`col`,children:j(`queues.name`)}),i(`th`,{scope:`col`,class:`n`,children:j(`queues.line`)}),i(`th`,{scope:`col`,class:`n`,children:j(`queues.longest`)}),i(`th`,{scope:`col`,class:`n`,children:j(`queues.room`)}),t&&i(y,{children:[i(`th`,{scope:`col`,class:`n`,children:j(`today.queueOffered`)}),i(`th`,{scope:`col`,class:`n`,children:j(`today.queueLevel`)})]})]})}),i(`tbody`,{children:A(e.queues).slice(0,H).map(e=>i(G,{row:e,today:t?.filter(({queue:t})=>t===e.queue)},e.queue))})]})})]})}
function G({row:{queue:e,waiting:t,longest_since:n,ready:r},today:a}){let o=v(n)
;return i(`tr`,{class:o.heat,children:[i(`th`,{scope:`row`,children:[i(`span`,{class:`tide ${o.heat}`,style:{"--t":o.part}}),i(`span`,{dir:`auto`,children:u(e)})]}),i(`td`,{class:`n`,children:t}),i(`td`,{class:`n time`,children:n?g(o.seconds):`–`}),i(`td`,{class:`n ${t>0&&r===0?`bad`:``}`,children:r}),a&&i(y,{children:[i(`td`,{class:`n`,children:a[0]?.offered??0}),i(`td`,{class:`n`,children:i(V,{queues:a})})]})]})}
var K=document.getElementById(`page`)
;await d(navigator.languages,c),K&&h(i(function(){let e=x.value
;return e?i(U,{who:e},e.agent):i(a,{})},{}),K);
