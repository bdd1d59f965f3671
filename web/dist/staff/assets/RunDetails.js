import{En as e,ci as t}from"./shared.js";import{c as n,o as r,r as i,t as a}from"./Values.js";var o=({outcome:e,why:t})=>n(`stage.${e}`)+(e===`ok`?``:` (${n(`why.${t}`)})`)
;function s(e,t){switch(e.step){case`proposed`:case`confirmed`:case`approved`:return n(`step.${e.step}`,{name:t});case`ended`:return o(e);case`resolved`:return n(e.happened?`step.happened`:`step.not_happened`,{name:t});default:return e.step,null}}
function c({run:{proposed:o},schema:s}){let c=new Map(r(s).map(({name:e,label:t})=>[e,t]))
;return e(t,{children:[e(a,{value:i(o.arguments),labels:c}),Object.keys(o.bound).length>0&&e(`div`,{class:`soft small-text`,children:[n(`bound`),e(a,{value:o.bound})]})]})}
function l({run:{ended:r}}){return e(t,{children:[r?.result&&e(a,{value:i(r.result)}),r?.is_cut&&e(`p`,{class:`soft small-text`,children:n(`cut`)})]})}
function u({run:t}){return e(`div`,{class:`action-details`,children:[e(c,{run:t}),t.ended?.result&&e(`b`,{children:n(`result`)}),e(l,{run:t})]})}
export{s as a,o as i,l as n,u as r,c as t};