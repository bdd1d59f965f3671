import{$ as e,An as t,Ar as n,B as r,Cn as i,Gn as a,J as o,Jr as s,Kr as c,L as l,Mr as u,On as d,V as f,X as p,Y as m,d as h,dr as g,gn as _,it as v,kr as y,mt as b,nr as x,pn as S,qr as C,sr as w,u as T,v as E,w as D,zn as O,zr as k}from"./shared.js";import{l as A,n as j,t as M,u as N}from"./board.js";var P=4
,F=432e5
,I=(e,t)=>t.getHours()===P&&t.getTime()-e>F
;function L(e){let t=t=>e.reduce((e,n)=>e+n[t],0)
,n=(e,t)=>t?e/t:null
,r=e.filter(e=>e.service_level_base>0)
;return{offered:t(`offered`),answered:t(`answered`),abandoned:t(`abandoned`),serviceLevel:n(t(`answered_in_time`),t(`service_level_base`)),target:T(r.map(e=>e.service_level_target/100)),asaMs:n(t(`answered_wait_ms`),t(`answered`))}}
var R=(e,t)=>e.toLocaleString(y.value,{style:`percent`,minimumFractionDigits:t})
;function z({queues:e}){let t=L(e)
,{target:n,asaMs:r}=t
,i=v(()=>O(`GET /v1/statistics/metrics`,{}),``).data.value
,a=e=>_(`div`,{"data-metric":e,children:[_(`dt`,{children:N(`today.${e}`)}),_(`dd`,{children:t[e].toLocaleString(y.value)})]})
;return _(`section`,{class:`card today`,children:[_(`h2`,{children:[N(`today.title`),i?.sample&&_(`small`,{children:N(`today.sample`)})]}),_(`dl`,{children:[a(`offered`),a(`answered`),a(`abandoned`),_(`div`,{"data-metric":`service_level`,children:[_(`dt`,{children:n===null?N(`today.level`):N(`today.levelTarget`,{target:R(n,0)})}),_(`dd`,{children:_(B,{queues:e})})]}),_(`div`,{"data-metric":`asa`,children:[_(`dt`,{children:N(`today.asa`)}),_(`dd`,{children:r===null?`–`:o(r/1e3)})]})]})]})}
function B({queues:e}){let{serviceLevel:t,target:n}=L(e)
,r=h(t,n)
;return _(`span`,{class:`time ${r}`,children:[r&&_(S,{}),t===null?`–`:R(t,1),r&&_(`span`,{class:`unseen`,children:[`, `,N(`today.missed`)]})]})}
var V=8
;function H({who:e}){let t=u(null)
;c(()=>void b(),[]);
let n=k(()=>{let n=new l(e,{store:new x(`sessionStorage`,`holdfast.wall.`),onFrame:e=>{e.board&&(t.value=e.board)
},onConnect:()=>{d(),n.send({op:`follow`,id:w(),what:`board`})
}})
;return n},[])
;c(()=>{n.start();
let e=[p(()=>n.lastReceivedAt),function(){let e=Date.now()
,t=setInterval(async()=>{I(e,new Date)&&await O(`GET /v1/agents/me`,{}).then(()=>!0,()=>!1)&&location.reload()
},6e4)
;return()=>clearInterval(t)}(),function(){let e=()=>{document.visibilityState===`visible`&&navigator.wakeLock?.request(`screen`).catch(()=>null)
}
;return e(),document.addEventListener(`visibilitychange`,e),()=>document.removeEventListener(`visibilitychange`,e)}()]
;return()=>{n.stop();
for(let t
 of e)t()
}},[]);
let r=D.value.unit??``
,a=i.value?.units.find(e=>e.unit===r)?.title||r
;return _(`main`,{class:`wall ${m.value?``:`lost`}`,children:[_(`h1`,{class:`unseen`,children:N(`wall.title`)}),t.value?_(U,{board:M(t.value,r)}):_(`p`,{role:`status`,children:N(`board.waits`)}),_(`footer`,{children:[_(f,{}),_(`span`,{class:`grow`}),_(`span`,{children:a||N(`wall.everything`)})]})]})}
function U({board:e}){let t=e.today?.queues
;return _(C,{children:[_(j,{board:e,trend:{}}),t&&_(z,{queues:t}),_(`section`,{class:`card`,children:_(`table`,{children:[_(`thead`,{children:_(`tr`,{children:[_(`th`,{scope:`col`,children:N(`queues.name`)}),_(`th`,{scope:`col`,class:`n`,children:N(`queues.line`)}),_(`th`,{scope:`col`,class:`n`,children:N(`queues.longest`)}),_(`th`,{scope:`col`,class:`n`,children:N(`queues.room`)}),t&&_(C,{children:[_(`th`,{scope:`col`,class:`n`,children:N(`today.queueOffered`)}),_(`th`,{scope:`col`,class:`n`,children:N(`today.queueLevel`)})]})]})}),_(`tbody`,{children:A(e.queues).slice(0,V).map(e=>_(W,{row:e,today:t?.filter(({queue:t})=>t===e.queue)},e.queue))})]})})]})}
function W({row:{queue:n,waiting:r,longest_since:i,ready:a},today:o}){let s=E(i)
;return _(`tr`,{class:s.heat,children:[_(`th`,{scope:`row`,children:[_(`span`,{class:`tide ${s.heat}`,style:{"--t":s.part}}),_(`span`,{dir:`auto`,children:t(n)})]}),_(`td`,{class:`n`,children:r}),_(`td`,{class:`n time`,children:i?e(s.seconds):`–`}),_(`td`,{class:`n ${r>0&&a===0?`bad`:``}`,children:a}),o&&_(C,{children:[_(`td`,{class:`n`,children:o[0]?.offered??0}),_(`td`,{class:`n`,children:_(B,{queues:o})})]})]})}
var G=document.getElementById(`page`)
;await n(navigator.languages,g),G&&s(_(function(){let e=a.value
;return e?_(H,{who:e},e.agent):_(r,{})},{}),G);
