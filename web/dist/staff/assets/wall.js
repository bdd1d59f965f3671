import{J as e,Jn as t,Jr as n,L as r,Ln as i,Rr as a,S as o,Vr as s,br as c,d as l,dr as u,dt as d,er as f,gr as p,h as m,jn as h,ni as g,nt as _,ot as v,q as y,ri as b,rt as x,ti as S,tt as C,u as w,wn as T,xn as E,xt as D,zn as O,zr as k}from"./shared.js";import{d as A,f as j,n as M,s as N,t as P}from"./board.js";var F=4
,I=432e5
,L=(e,t)=>t.getHours()===F&&t.getTime()-e>I
;function R(e){let t=t=>e.reduce((e,n)=>e+n[t],0)
,n=(e,t)=>t?e/t:null
,r=e.filter(e=>e.service_level_base>0)
;return{offered:t(`offered`),answered:t(`answered`),abandoned:t(`abandoned`),serviceLevel:n(t(`answered_in_time`),t(`service_level_base`)),target:w(r.map(e=>e.service_level_target/100)),asaMs:n(t(`answered_wait_ms`),t(`answered`))}}
var z=(e,t)=>e.toLocaleString(a.value,{style:`percent`,minimumFractionDigits:t})
;function B({queues:e}){let n=R(e)
,{target:r,asaMs:i}=n
,o=d(()=>t(`GET /v1/statistics/metrics`,{}),``).data.value
,s=e=>T(`div`,{"data-metric":e,children:[T(`dt`,{children:j(`today.${e}`)}),T(`dd`,{children:n[e].toLocaleString(a.value)})]})
;return T(`section`,{class:`card today`,children:[T(`h2`,{children:[j(`today.title`),o?.sample&&T(`small`,{children:j(`today.sample`)})]}),T(`dl`,{children:[s(`offered`),s(`answered`),s(`abandoned`),T(`div`,{"data-metric":`service_level`,children:[T(`dt`,{children:r===null?j(`today.level`):j(`today.levelTarget`,{target:z(r,0)})}),T(`dd`,{children:T(V,{queues:e})})]}),T(`div`,{"data-metric":`asa`,children:[T(`dt`,{children:j(`today.asa`)}),T(`dd`,{children:i===null?`–`:C(i/1e3)})]})]})]})}
function V({queues:e}){let{serviceLevel:t,target:n}=R(e)
,r=l(t,n)
;return T(`span`,{class:`time ${r}`,children:[r&&T(E,{}),t===null?`–`:z(t,1),r&&T(`span`,{class:`unseen`,children:[`, `,j(`today.missed`)]})]})}
var H=8
;function U({who:a}){let c=s(null)
;S(()=>void D(),[]);
let l=n(()=>{let e=new r(a,{store:new u(`sessionStorage`,`holdfast.wall.`),onFrame:e=>{e.board&&(c.value=e.board)
},onConnect:()=>{i(),e.send({op:`follow`,id:p(),what:`board`})
}})
;return e},[])
;S(()=>{l.start();
let e=[x(()=>l.lastReceivedAt),function(){let e=Date.now()
,n=setInterval(async()=>{L(e,new Date)&&await t(`GET /v1/agents/me`,{}).then(()=>!0,()=>!1)&&location.reload()
},6e4)
;return()=>clearInterval(n)}(),function(){let e=()=>{document.visibilityState===`visible`&&navigator.wakeLock?.request(`screen`).catch(()=>null)
}
;return e(),document.addEventListener(`visibilitychange`,e),()=>document.removeEventListener(`visibilitychange`,e)}()]
;return()=>{l.stop();
for(let t
 of e)t()
}},[]);
let d=o.value.unit??``
,f=h.value?.units.find(e=>e.unit===d)?.title||d
;return T(`main`,{class:`wall ${_.value?``:`lost`}`,children:[T(`h1`,{class:`unseen`,children:j(`wall.title`)}),c.value?T(W,{board:P(c.value,d)}):T(`p`,{role:`status`,children:j(`board.waits`)}),T(`footer`,{children:[T(e,{}),T(`span`,{class:`grow`}),T(`span`,{children:f||j(`wall.everything`)})]})]})}
function W({board:e}){let t=e.today?.queues
,n=N(e)
;return T(g,{children:[T(M,{board:e,backlog:n,trend:{}}),t&&T(B,{queues:t}),T(`section`,{class:`card`,children:T(`table`,{children:[T(`thead`,{children:T(`tr`,{children:[T(`th`,{scope:`col`,children:j(`queues.name`)}),T(`th`,{scope:`col`,class:`n`,children:j(`queues.line`)}),T(`th`,{scope:`col`,class:`n`,children:j(`queues.longest`)}),T(`th`,{scope:`col`,class:`n`,children:j(`queues.room`)}),t&&T(g,{children:[T(`th`,{scope:`col`,class:`n`,children:j(`today.queueOffered`)}),T(`th`,{scope:`col`,class:`n`,children:j(`today.queueLevel`)})]})]})}),T(`tbody`,{children:A(e.queues).slice(0,H).map(e=>T(G,{row:e,today:t?.filter(({queue:t})=>t===e.queue)},e.queue))})]})})]})}
function G({row:{queue:e,waiting:t,longest_since:n,ready:r},today:i}){let a=m(n)
;return T(`tr`,{class:a.heat,children:[T(`th`,{scope:`row`,children:[T(`span`,{class:`tide ${a.heat}`,style:{"--t":a.part}}),T(`span`,{dir:`auto`,children:O(e)})]}),T(`td`,{class:`n`,children:t}),T(`td`,{class:`n time`,children:n?v(a.seconds):`–`}),T(`td`,{class:`n ${t>0&&r===0?`bad`:``}`,children:r}),i&&T(g,{children:[T(`td`,{class:`n`,children:i[0]?.offered??0}),T(`td`,{class:`n`,children:T(V,{queues:i})})]})]})}
var K=document.getElementById(`page`)
;await k(navigator.languages,c),K&&b(T(function(){let e=f.value
;return e?T(U,{who:e},e.agent):T(y,{})},{}),K);
