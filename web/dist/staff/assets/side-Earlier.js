import{Bn as e,Ct as t,Hn as n,Hr as r,Jn as i,Sn as a,Vr as o,jn as s,wn as c,wr as l}from"./shared.js";import{k as u}from"./work.js";var d=({contact:e,identity:t},n)=>t!==``&&n.identity===t||Object.entries(e).some(([e,t])=>t!==``&&n.contact[e]===t)
;async function f(e,t){let{records:n}=await i(`GET /v1/records`,{query:{through:e,limit:50}})
;return n.filter(n=>n.session!==e&&d(t,n))}
var p=5
;function m({one:i}){let d=o([])
,m=o(!1)
,{session:h}=i
;if(r(()=>{let{contact:e,identity:t}=i.facts.value
;!s.value||!t&&Object.keys(e).every(e=>e===`name`)||d.peek().length||f(h,{contact:e,identity:t}).then(e=>{d.value=e
}).catch(()=>{})
}),d.value.length===0)return null;let g=m.value?d.value:d.value.slice(0,p)
;return c(`section`,{children:[c(`h2`,{children:[u(`earlier.title`),` `,c(`span`,{class:`small-text soft`,children:d.value.length})]}),c(`ul`,{class:`past`,children:g.map(t=>c(`li`,{children:c(`button`,{type:`button`,"aria-current":i.past.value?.session===t.session?`true`:void 0,onClick:()=>i.past.value=t,children:[c(a,{size:`small`}),c(`span`,{class:`cut`,children:[n(t.service),t.disposition&&e(t.disposition)].filter(Boolean).join(`, `)}),c(`time`,{dateTime:t.started,children:l(t.started)})]})},t.session))}),g.length<d.value.length&&c(t,{bare:!0,small:!0,onClick:()=>m.value=!0,children:u(`earlier.all`,{count:d.value.length})})]})}
export{m as Earlier};