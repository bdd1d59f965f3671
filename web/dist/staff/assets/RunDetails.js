import{ti as e,yn as o}from"./shared.js";import{i,n}from"./runs.js";import{a,r,t}from"./Values.js";var s=({outcome:e,why:o})=>i(`stage.${e}`)+(e===`ok`?``:` (${i(`why.${o}`)})`)
;function c(e,o){switch(e.step){case`proposed`:case`confirmed`:case`approved`:return i(`step.${e.step}`,{name:o});case`ended`:return s(e);case`resolved`:return i(e.happened?`step.happened`:`step.not_happened`,{name:o});default:return e.step,null}}
function l({run:{proposed:r},schema:s}){let c=new Map(a(s).map(({name:e,label:o})=>[e,o]))
;return o(e,{children:[o(t,{value:n(r.arguments),labels:c}),Object.keys(r.bound).length>0&&o(`div`,{class:`soft small-text`,children:[i(`bound`),o(t,{value:r.bound})]})]})}
function u({run:{ended:a}}){return o(e,{children:[a?.result&&o(t,{value:function(e){let o=r(e)?Object.values(e):[]
;return o.length===1&&Array.isArray(o[0])&&r(o[0][0])?o[0]:e}(n(a.result)),isResult:!0}),a?.is_cut&&o(`p`,{class:`soft small-text`,children:i(`cut`)})]})}
function d({run:e}){return o(`div`,{class:`action-details`,children:[o(l,{run:e}),e.ended?.result&&o(`b`,{children:i(`result`)}),o(u,{run:e})]})}
export{c as a,s as i,u as n,d as r,l as t};