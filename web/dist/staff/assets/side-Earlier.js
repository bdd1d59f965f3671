import{Cn as e,Mr as t,Nn as n,Nr as r,gn as i,gt as a,hr as o,jn as s,mn as c,zn as l}from"./shared.js";import{E as u}from"./work.js";var d=({contact:e,identity:t},n)=>t!==``&&n.identity===t||Object.entries(e).some(([e,t])=>t!==``&&n.contact[e]===t)
;async function f(e,t){let{records:n}=await l(`GET /v1/records`,{query:{through:e,limit:50}})
;return n.filter(n=>n.session!==e&&d(t,n))}
var p=5
;function m({one:l}){let d=t([])
,m=t(!1)
,{session:h}=l
;if(r(()=>{let{contact:t,identity:n}=l.facts.value
;!e.value||!n&&Object.keys(t).every(e=>e===`name`)||d.peek().length||f(h,{contact:t,identity:n}).then(e=>{d.value=e
}).catch(()=>{})
}),d.value.length===0)return null;let g=m.value?d.value:d.value.slice(0,p)
;return i(`section`,{children:[i(`h2`,{children:[u(`earlier.title`),` `,i(`span`,{class:`small-text soft`,children:d.value.length})]}),i(`ul`,{class:`past`,children:g.map(e=>i(`li`,{children:i(`button`,{type:`button`,"aria-current":l.past.value?.session===e.session?`true`:void 0,onClick:()=>l.past.value=e,children:[i(c,{size:`small`}),i(`span`,{class:`cut`,children:[n(e.service),e.disposition&&s(e.disposition)].filter(Boolean).join(`, `)}),i(`time`,{dateTime:e.started,children:o(e.started)})]})},e.session))}),g.length<d.value.length&&i(a,{bare:!0,small:!0,onClick:()=>m.value=!0,children:u(`earlier.all`,{count:d.value.length})})]})}
export{m as Earlier};