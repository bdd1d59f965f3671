import{Bn as e,Cn as t,Hn as n,Hr as r,Jn as i,Mn as a,Tn as o,Tt as s,Vr as c,wr as l}from"./shared.js";import{D as u}from"./work.js";var d=({contact:e,identity:t},n)=>t!==``&&n.identity===t||Object.entries(e).some(([e,t])=>t!==``&&n.contact[e]===t)
;async function f(e,t){let{records:n}=await i(`GET /v1/records`,{query:{through:e,limit:50}})
;return n.filter(n=>n.session!==e&&d(t,n))}
var p=5
;function m({one:i}){let d=c([])
,m=c(!1)
,{session:h}=i
;if(r(()=>{let{contact:e,identity:t}=i.facts.value
;!a.value||!t&&Object.keys(e).every(e=>e===`name`)||d.peek().length||f(h,{contact:e,identity:t}).then(e=>{d.value=e
}).catch(()=>{})
}),d.value.length===0)return null;let g=m.value?d.value:d.value.slice(0,p)
;return o(`section`,{children:[o(`h2`,{children:[u(`earlier.title`),` `,o(`span`,{class:`small-text soft`,children:d.value.length})]}),o(`ul`,{class:`past`,children:g.map(r=>o(`li`,{children:o(`button`,{type:`button`,"aria-current":i.past.value?.session===r.session?`true`:void 0,onClick:()=>i.past.value=r,children:[o(t,{size:`small`}),o(`span`,{class:`cut`,children:[n(r.service),r.disposition&&e(r.disposition)].filter(Boolean).join(`, `)}),o(`time`,{dateTime:r.started,children:l(r.started)})]})},r.session))}),g.length<d.value.length&&o(s,{bare:!0,small:!0,onClick:()=>m.value=!0,children:u(`earlier.all`,{count:d.value.length})})]})}
export{m as Earlier};