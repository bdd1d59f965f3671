import{En as e,ci as a}from"./shared.js";import{c,o,r,t}from"./Values.js";var i=({outcome:e,why:a})=>c(`stage.${e}`)+(e===`ok`?``:` (${c(`why.${a}`)})`)
;function s(e,a){switch(e.step){case`proposed`:case`confirmed`:case`approved`:return c(`step.${e.step}`,{name:a});case`ended`:return i(e);case`resolved`:return c(e.happened?`step.happened`:`step.not_happened`,{name:a});default:return e.step,null}}
function n({run:{proposed:i},schema:s}){let n=new Map(o(s).map(({name:e,label:a})=>[e,a]))
;return e(a,{children:[e(t,{value:r(i.arguments),labels:n}),Object.keys(i.bound).length>0&&e(`div`,{class:`soft small-text`,children:[c(`bound`),e(t,{value:i.bound})]})]})}
function l({run:{ended:o}}){return e(a,{children:[o?.result&&e(t,{value:r(o.result)}),o?.is_cut&&e(`p`,{class:`soft small-text`,children:c(`cut`)})]})}
function u({run:a}){return e(`div`,{class:`action-details`,children:[e(n,{run:a}),a.ended?.result&&e(`b`,{children:c(`result`)}),e(l,{run:a})]})}
export{s as a,i,l as n,u as r,n as t};