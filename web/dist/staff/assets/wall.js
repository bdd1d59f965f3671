import{A as e,Fn as t,H as n,Ir as r,K as i,Kn as a,Lr as o,N as s,P as c,Rr as l,Sr as u,U as d,V as f,Z as p,Zn as m,b as h,bn as g,br as _,d as v,hn as y,kn as b,kr as x,ln as S,on as C,st as w,tr as T,u as E,v as D,vn as O,yr as k}from"./shared.js";import{l as A,n as j,t as M,u as N}from"./board.js";var P=4
,F=432e5
,I=(e,t)=>t.getHours()===P&&t.getTime()-e>F
;function L(e){let t=t=>e.reduce((e,n)=>e+n[t],0)
,n=(e,t)=>t?e/t:null
,r=e.filter(e=>e.service_level_base>0)
;return{offered:t(`offered`),answered:t(`answered`),abandoned:t(`abandoned`),serviceLevel:n(t(`answered_in_time`),t(`service_level_base`)),target:E(r.map(e=>e.service_level_target/100)),asaMs:n(t(`answered_wait_ms`),t(`answered`))}}
var R=(e,t)=>e.toLocaleString(k.value,{style:`percent`,minimumFractionDigits:t})
;function z({queues:e}){let t=L(e)
,{target:n,asaMs:r}=t
,i=p(()=>b(`GET /v1/statistics/metrics`,{}),``).data.value
,a=e=>S(`div`,{"data-metric":e,children:[S(`dt`,{children:N(`today.${e}`)}),S(`dd`,{children:t[e].toLocaleString(k.value)})]})
;return S(`section`,{class:`card today`,children:[S(`h2`,{children:[N(`today.title`),i?.sample&&S(`small`,{children:N(`today.sample`)})]}),S(`dl`,{children:[a(`offered`),a(`answered`),a(`abandoned`),S(`div`,{"data-metric":`service_level`,children:[S(`dt`,{children:n===null?N(`today.level`):N(`today.levelTarget`,{target:R(n,0)})}),S(`dd`,{children:S(B,{queues:e})})]}),S(`div`,{"data-metric":`asa`,children:[S(`dt`,{children:N(`today.asa`)}),S(`dd`,{children:r===null?`–`:f(r/1e3)})]})]})]})}
function B({queues:e}){let{serviceLevel:t,target:n}=L(e)
,r=v(t,n)
;return S(`span`,{class:`time ${r}`,children:[r&&S(C,{}),t===null?`–`:R(t,1),r&&S(`span`,{class:`unseen`,children:[`, `,N(`today.missed`)]})]})}
var V=8
;function H({who:t}){let i=u(null)
;r(()=>void w(),[]);
let o=x(()=>{let n=new e(t,{store:new a(`sessionStorage`,`holdfast.wall.`),onFrame:e=>{e.board&&(i.value=e.board)
},onConnect:()=>{O(),n.send({op:`follow`,id:m(),what:`board`})
}})
;return n},[])
;r(()=>{o.start();
let e=[d(()=>o.lastReceivedAt),function(){let e=Date.now()
,t=setInterval(async()=>{I(e,new Date)&&await b(`GET /v1/agents/me`,{}).then(()=>!0,()=>!1)&&location.reload()
},6e4)
;return()=>clearInterval(t)}(),function(){let e=()=>{document.visibilityState===`visible`&&navigator.wakeLock?.request(`screen`).catch(()=>null)
}
;return e(),document.addEventListener(`visibilitychange`,e),()=>document.removeEventListener(`visibilitychange`,e)}()]
;return()=>{o.stop();
for(let t
 of e)t()
}},[]);
let s=h.value.unit??``
,l=y.value?.units.find(e=>e.unit===s)?.title||s
;return S(`main`,{class:`wall ${n.value?``:`lost`}`,children:[S(`h1`,{class:`unseen`,children:N(`wall.title`)}),i.value?S(U,{board:M(i.value,s)}):S(`p`,{role:`status`,children:N(`board.waits`)}),S(`footer`,{children:[S(c,{}),S(`span`,{class:`grow`}),S(`span`,{children:l||N(`wall.everything`)})]})]})}
function U({board:e}){let t=e.today?.queues
;return S(o,{children:[S(j,{board:e,trend:{}}),t&&S(z,{queues:t}),S(`section`,{class:`card`,children:S(`table`,{children:[S(`thead`,{children:S(`tr`,{children:[S(`th`,{scope:`col`,children:N(`queues.name`)}),S(`th`,{scope:`col`,class:`n`,children:N(`queues.line`)}),S(`th`,{scope:`col`,class:`n`,children:N(`queues.longest`)}),S(`th`,{scope:`col`,class:`n`,children:N(`queues.room`)}),t&&S(o,{children:[S(`th`,{scope:`col`,class:`n`,children:N(`today.queueOffered`)}),S(`th`,{scope:`col`,class:`n`,children:N(`today.queueLevel`)})]})]})}),S(`tbody`,{children:A(e.queues).slice(0,V).map(e=>S(W,{row:e,today:t?.filter(({queue:t})=>t===e.queue)},e.queue))})]})})]})}
function W({row:{queue:e,waiting:t,longest_since:n,ready:r},today:a}){let s=D(n)
;return S(`tr`,{class:s.heat,children:[S(`th`,{scope:`row`,children:[S(`span`,{class:`tide ${s.heat}`,style:{"--t":s.part}}),S(`span`,{dir:`auto`,children:g(e)})]}),S(`td`,{class:`n`,children:t}),S(`td`,{class:`n time`,children:n?i(s.seconds):`–`}),S(`td`,{class:`n ${t>0&&r===0?`bad`:``}`,children:r}),a&&S(o,{children:[S(`td`,{class:`n`,children:a[0]?.offered??0}),S(`td`,{class:`n`,children:S(B,{queues:a})})]})]})}
var G=document.getElementById(`page`)
;await _(navigator.languages,T),G&&l(S(function(){let e=t.value
;return e?S(H,{who:e},e.agent):S(s,{})},{}),G);
