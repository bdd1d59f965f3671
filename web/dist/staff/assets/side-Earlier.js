import{Cn as e,Cr as t,Sr as n,ar as r,hn as i,kn as a,ln as o,lt as s,sn as c,xn as l}from"./shared.js";import{D as u}from"./work.js";var d=({contact:e,identity:t},n)=>t!==``&&n.identity===t||Object.entries(e).some(([e,t])=>t!==``&&n.contact[e]===t)
;async function f(e,t){let{records:n}=await a(`GET /v1/records`,{query:{through:e,limit:50}})
;return n.filter(n=>n.session!==e&&d(t,n))}
var p=5
;function m({one:a}){let d=n([])
,m=n(!1)
,{session:h}=a
;if(t(()=>{let{contact:e,identity:t}=a.facts.value
;!i.value||!t&&Object.keys(e).every(e=>e===`name`)||d.peek().length||f(h,{contact:e,identity:t}).then(e=>{d.value=e
}).catch(()=>{})
}),d.value.length===0)return null;let g=m.value?d.value:d.value.slice(0,p)
;return o(`section`,{children:[o(`h2`,{children:[u(`earlier.title`),` `,o(`span`,{class:`small-text soft`,children:d.value.length})]}),o(`ul`,{class:`past`,children:g.map(t=>o(`li`,{children:o(`button`,{type:`button`,"aria-current":a.past.value?.session===t.session?`true`:void 0,onClick:()=>a.past.value=t,children:[o(c,{size:`small`}),o(`span`,{class:`cut`,children:[e(t.service),t.disposition&&l(t.disposition)].filter(Boolean).join(`, `)}),o(`time`,{dateTime:t.started,children:r(t.started)})]})},t.session))}),g.length<d.value.length&&o(s,{bare:!0,small:!0,onClick:()=>m.value=!0,children:u(`earlier.all`,{count:d.value.length})})]})}
export{m as Earlier};