import{En as e,Gn as t,Nr as n,Pn as r,Tt as i,Un as a,Xr as o,Zn as s,Zr as c,wn as l}from"./shared.js";import{q as u}from"./work.js";var d=({contact:e,identity:t},n)=>t!==``&&n.identity===t||Object.entries(e).some(([e,t])=>t!==``&&n.contact[e]===t)
;async function f(e,t){let{records:n}=await s(`GET /v1/records`,{query:{through:e,limit:50}})
;return n.filter(n=>n.session!==e&&d(t,n))}
var p=5
;function m({one:s}){let d=o([])
,m=o(!1)
,{session:h}=s
;if(c(()=>{let{contact:e,identity:t}=s.facts.value
;!r.value||!t&&Object.keys(e).every(e=>e===`name`)||d.peek().length||f(h,{contact:e,identity:t}).then(e=>{d.value=e
}).catch(()=>{})
}),d.value.length===0)return null;let g=m.value?d.value:d.value.slice(0,p)
;return e(`section`,{children:[e(`h2`,{children:[u(`earlier.title`),` `,e(`span`,{class:`small-text soft`,children:d.value.length})]}),e(`ul`,{class:`past`,children:g.map(r=>e(`li`,{children:e(`button`,{type:`button`,"aria-current":s.past.value?.session===r.session?`true`:void 0,onClick:()=>s.past.value=r,children:[e(l,{size:`small`}),e(`span`,{class:`cut`,children:[t(r.service),r.disposition&&a(r.disposition)].filter(Boolean).join(`, `)}),e(`time`,{dateTime:r.started,children:n(r.started)})]})},r.session))}),g.length<d.value.length&&e(i,{bare:!0,small:!0,onClick:()=>m.value=!0,children:u(`earlier.all`,{count:d.value.length})})]})}
export{m as Earlier};