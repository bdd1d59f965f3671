import{En as e,ci as n}from"./shared.js";import{r,t}from"./runs.js";import{i,t as a}from"./Values.js";var o=({outcome:e,why:n})=>r(`stage.${e}`)+(e===`ok`?``:` (${r(`why.${n}`)})`)
;function s(e,n){switch(e.step){case`proposed`:case`confirmed`:case`approved`:return r(`step.${e.step}`,{name:n});case`ended`:return o(e);case`resolved`:return r(e.happened?`step.happened`:`step.not_happened`,{name:n});default:return e.step,null}}
function c({run:{proposed:o},schema:s}){let c=new Map(i(s).map(({name:e,label:n})=>[e,n]))
;return e(n,{children:[e(a,{value:t(o.arguments),labels:c}),Object.keys(o.bound).length>0&&e(`div`,{class:`soft small-text`,children:[r(`bound`),e(a,{value:o.bound})]})]})}
function l({run:{ended:i}}){return e(n,{children:[i?.result&&e(a,{value:t(i.result)}),i?.is_cut&&e(`p`,{class:`soft small-text`,children:r(`cut`)})]})}
function u({run:n}){return e(`div`,{class:`action-details`,children:[e(c,{run:n}),n.ended?.result&&e(`b`,{children:r(`result`)}),e(l,{run:n})]})}
export{s as a,o as i,l as n,u as r,c as t};