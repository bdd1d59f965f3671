import{C as e,Cn as t,Ct as j,En as r,Er as i,Gr as a,J as o,Jn as D,Ln as b,Nn as l,R,Sr as d,Wr as A,Y as M,_r as m,c,ci as g,ct as _,ei as v,er as y,h,it as x,li as S,nt as C,pt as w,qr as T,rt as E,s,si as O,zn as k}from"./shared.js";import{f,n,p,s as N,t as P}from"./board.js";var F=4
,I=432e5
,L=(e,t)=>t.getHours()===F&&t.getTime()-e>I
;function u(e){let t=t=>e.reduce((e,j)=>e+j[t],0)
,j=(e,t)=>t?e/t:null
,r=e.filter(e=>e.service_level_base>0)
;return{offered:t(`offered`),answered:t(`answered`),abandoned:t(`abandoned`),serviceLevel:j(t(`answered_in_time`),t(`service_level_base`)),target:s(r.map(e=>e.service_level_target/100)),asaMs:j(t(`answered_wait_ms`),t(`answered`))}}
var z=(e,t)=>e.toLocaleString(A.value,{style:`percent`,minimumFractionDigits:t})
;function B({queues:e}){let t=u(e)
,{target:j,asaMs:i}=t
,a=w(()=>D(`GET /v1/statistics/metrics`,{}),``).data.value
,o=e=>r(`div`,{"data-metric":e,children:[r(`dt`,{children:p(`today.${e}`)}),r(`dd`,{children:t[e].toLocaleString(A.value)})]})
;return r(`section`,{class:`card today`,children:[r(`h2`,{children:[p(`today.title`),a?.sample&&r(`small`,{children:p(`today.sample`)})]}),r(`dl`,{children:[o(`offered`),o(`answered`),o(`abandoned`),r(`div`,{"data-metric":`service_level`,children:[r(`dt`,{children:j===null?p(`today.level`):p(`today.levelTarget`,{target:z(j,0)})}),r(`dd`,{children:r(V,{queues:e})})]}),r(`div`,{"data-metric":`asa`,children:[r(`dt`,{children:p(`today.asa`)}),r(`dd`,{children:i===null?`–`:C(i/1e3)})]})]})]})}
function V({queues:e}){let{serviceLevel:j,target:i}=u(e)
,a=c(j,i)
;return r(`span`,{class:`time ${a}`,children:[a&&r(t,{}),j===null?`–`:z(j,1),a&&r(`span`,{class:`unseen`,children:[`, `,p(`today.missed`)]})]})}
function H({who:t}){let i=T(null)
;O(()=>void j(),[]);
let a=v(()=>{let e=new R(t,{store:new m(`sessionStorage`,`holdfast.wall.`),onFrame:e=>{e.board&&(i.value=e.board)
},onConnect:()=>{b(),e.send({op:`follow`,id:d(),what:`board`})
}})
;return e},[])
;O(()=>{a.start();
let e=[x(()=>a.lastReceivedAt),function(){let e=Date.now()
,t=setInterval(async()=>{L(e,new Date)&&await D(`GET /v1/agents/me`,{}).then(()=>!0,()=>!1)&&location.reload()
},6e4)
;return()=>clearInterval(t)}(),function(){let e=()=>{document.visibilityState===`visible`&&navigator.wakeLock?.request(`screen`).catch(()=>null)
}
;return e(),document.addEventListener(`visibilitychange`,e),()=>document.removeEventListener(`visibilitychange`,e)}()]
;return()=>{a.stop();
for(let t
 of e)t()
}},[]);
let o=e.value.unit??``
,A=l.value?.units.find(e=>e.unit===o)?.title||o
;return r(`main`,{class:`wall ${E.value?``:`lost`}`,children:[r(`h1`,{class:`unseen`,children:p(`wall.title`)}),i.value?r(U,{board:P(i.value,o)}):r(`p`,{role:`status`,children:p(`board.waits`)}),r(`footer`,{children:[r(M,{}),r(`span`,{class:`grow`}),r(`span`,{children:A||p(`wall.everything`)})]})]})}
function U({board:e}){let t=e.today?.queues
,j=N(e)
;return r(g,{children:[r(n,{board:e,backlog:j,trend:{}}),t&&r(B,{queues:t}),r(`section`,{class:`card`,children:r(`table`,{children:[r(`thead`,{children:r(`tr`,{children:[r(`th`,{scope:`col`,children:p(`queues.name`)}),r(`th`,{scope:`col`,class:`n`,children:p(`queues.line`)}),r(`th`,{scope:`col`,class:`n`,children:p(`queues.longest`)}),r(`th`,{scope:`col`,class:`n`,children:p(`queues.room`)}),t&&r(g,{children:[r(`th`,{scope:`col`,class:`n`,children:p(`today.queueOffered`)}),r(`th`,{scope:`col`,class:`n`,children:p(`today.queueLevel`)})]})]})}),r(`tbody`,{children:f(e.queues).slice(0,8).map(e=>r(W,{row:e,today:t?.filter(({queue:t})=>t===e.queue)},e.queue))})]})})]})}
function W({row:{queue:e,waiting:t,longest_since:j,ready:i},today:a}){let o=h(j)
;return r(`tr`,{class:o.heat,children:[r(`th`,{scope:`row`,children:[r(`span`,{class:`tide ${o.heat}`,style:{"--t":o.part}}),r(`span`,{dir:`auto`,children:k(e)})]}),r(`td`,{class:`n`,children:t}),r(`td`,{class:`n time`,children:j?_(o.seconds):`–`}),r(`td`,{class:`n ${t>0&&i===0?`bad`:``}`,children:i}),a&&r(g,{children:[r(`td`,{class:`n`,children:a[0]?.offered??0}),r(`td`,{class:`n`,children:r(V,{queues:a})})]})]})}
var G=document.getElementById(`page`)
;await a(navigator.languages,i),G&&S(r(function(){let e=y.value
;return e?r(H,{who:e},e.agent):r(o,{})},{}),G);
