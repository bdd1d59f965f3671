import{Ct as e,Jn as t,Jr as n,Ln as r,Mn as i,Rr as a,Sn as o,Tn as s,Vr as c,X as l,Y as u,at as d,br as f,ct as p,d as m,dr as h,er as g,gr as _,it as v,ni as y,pt as b,ri as x,rt as S,ti as C,u as w,v as T,w as E,z as D,zn as O,zr as k}from"./shared.js";import{l as A,n as j,t as M,u as N}from"./board.js";var P=4
,F=432e5
,I=(e,t)=>t.getHours()===P&&t.getTime()-e>F
;function L(e){let t=t=>e.reduce((e,n)=>e+n[t],0)
,n=(e,t)=>t?e/t:null
,r=e.filter(e=>e.service_level_base>0)
;return{offered:t(`offered`),answered:t(`answered`),abandoned:t(`abandoned`),serviceLevel:n(t(`answered_in_time`),t(`service_level_base`)),target:w(r.map(e=>e.service_level_target/100)),asaMs:n(t(`answered_wait_ms`),t(`answered`))}}
var R=(e,t)=>e.toLocaleString(a.value,{style:`percent`,minimumFractionDigits:t})
;function z({queues:e}){let n=L(e)
,{target:r,asaMs:i}=n
,o=b(()=>t(`GET /v1/statistics/metrics`,{}),``).data.value
,c=e=>s(`div`,{"data-metric":e,children:[s(`dt`,{children:N(`today.${e}`)}),s(`dd`,{children:n[e].toLocaleString(a.value)})]})
;return s(`section`,{class:`card today`,children:[s(`h2`,{children:[N(`today.title`),o?.sample&&s(`small`,{children:N(`today.sample`)})]}),s(`dl`,{children:[c(`offered`),c(`answered`),c(`abandoned`),s(`div`,{"data-metric":`service_level`,children:[s(`dt`,{children:r===null?N(`today.level`):N(`today.levelTarget`,{target:R(r,0)})}),s(`dd`,{children:s(B,{queues:e})})]}),s(`div`,{"data-metric":`asa`,children:[s(`dt`,{children:N(`today.asa`)}),s(`dd`,{children:i===null?`–`:S(i/1e3)})]})]})]})}
function B({queues:e}){let{serviceLevel:t,target:n}=L(e)
,r=m(t,n)
;return s(`span`,{class:`time ${r}`,children:[r&&s(o,{}),t===null?`–`:R(t,1),r&&s(`span`,{class:`unseen`,children:[`, `,N(`today.missed`)]})]})}
var V=8
;function H({who:a}){let o=c(null)
;C(()=>void e(),[]);
let u=n(()=>{let e=new D(a,{store:new h(`sessionStorage`,`holdfast.wall.`),onFrame:e=>{e.board&&(o.value=e.board)
},onConnect:()=>{r(),e.send({op:`follow`,id:_(),what:`board`})
}})
;return e},[])
;C(()=>{u.start();
let e=[d(()=>u.lastReceivedAt),function(){let e=Date.now()
,n=setInterval(async()=>{I(e,new Date)&&await t(`GET /v1/agents/me`,{}).then(()=>!0,()=>!1)&&location.reload()
},6e4)
;return()=>clearInterval(n)}(),function(){let e=()=>{document.visibilityState===`visible`&&navigator.wakeLock?.request(`screen`).catch(()=>null)
}
;return e(),document.addEventListener(`visibilitychange`,e),()=>document.removeEventListener(`visibilitychange`,e)}()]
;return()=>{u.stop();
for(let t
 of e)t()
}},[]);
let f=E.value.unit??``
,p=i.value?.units.find(e=>e.unit===f)?.title||f
;return s(`main`,{class:`wall ${v.value?``:`lost`}`,children:[s(`h1`,{class:`unseen`,children:N(`wall.title`)}),o.value?s(U,{board:M(o.value,f)}):s(`p`,{role:`status`,children:N(`board.waits`)}),s(`footer`,{children:[s(l,{}),s(`span`,{class:`grow`}),s(`span`,{children:p||N(`wall.everything`)})]})]})}
function U({board:e}){let t=e.today?.queues
;return s(y,{children:[s(j,{board:e,trend:{}}),t&&s(z,{queues:t}),s(`section`,{class:`card`,children:s(`table`,{children:[s(`thead`,{children:s(`tr`,{children:[s(`th`,{scope:`col`,children:N(`queues.name`)}),s(`th`,{scope:`col`,class:`n`,children:N(`queues.line`)}),s(`th`,{scope:`col`,class:`n`,children:N(`queues.longest`)}),s(`th`,{scope:`col`,class:`n`,children:N(`queues.room`)}),t&&s(y,{children:[s(`th`,{scope:`col`,class:`n`,children:N(`today.queueOffered`)}),s(`th`,{scope:`col`,class:`n`,children:N(`today.queueLevel`)})]})]})}),s(`tbody`,{children:A(e.queues).slice(0,V).map(e=>s(W,{row:e,today:t?.filter(({queue:t})=>t===e.queue)},e.queue))})]})})]})}
function W({row:{queue:e,waiting:t,longest_since:n,ready:r},today:i}){let a=T(n)
;return s(`tr`,{class:a.heat,children:[s(`th`,{scope:`row`,children:[s(`span`,{class:`tide ${a.heat}`,style:{"--t":a.part}}),s(`span`,{dir:`auto`,children:O(e)})]}),s(`td`,{class:`n`,children:t}),s(`td`,{class:`n time`,children:n?p(a.seconds):`–`}),s(`td`,{class:`n ${t>0&&r===0?`bad`:``}`,children:r}),i&&s(y,{children:[s(`td`,{class:`n`,children:i[0]?.offered??0}),s(`td`,{class:`n`,children:s(B,{queues:i})})]})]})}
var G=document.getElementById(`page`)
;await k(navigator.languages,f),G&&x(s(function(){let e=g.value
;return e?s(H,{who:e},e.agent):s(u,{})},{}),G);
