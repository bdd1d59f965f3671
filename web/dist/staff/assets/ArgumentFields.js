import{yn as e,yt as t}from"./shared.js";import{i}from"./runs.js";import{n,o}from"./Values.js";var a=`argument.`
;function r(e,t){let i=new FormData(e)
;return o(t,e=>String(i.get(a+e)??``))}
function s({kind:e,choices:t,schema:{format:i}}){switch(e){case`choice`:return{emptyLabel:``,choices:t.map((e,t)=>({value:String(t),label:n(e)}))};case`number`:return{inputMode:`decimal`};case`text`:return{type:i===`date`||i===`email`?i:`text`};case`lines`:case`json`:return{lines:3}}}
function c({parameters:n,invalid:o}){return n.map(n=>{let{name:r,label:c,help:l,kind:u,isRequired:d}=n
,f=[!d&&i(`optional`),(u===`lines`||u===`json`)&&i(`hint.${u}`)]
;return e(`div`,{children:[e(t,{name:a+r,label:c,hint:f.filter(Boolean).join(`, `),required:d,autocomplete:`off`,error:o.includes(r)?i(u===`number`?`invalid.number`:`invalid.json`):void 0,...s(n)}),l&&e(`p`,{class:`soft small-text`,children:l})]},r)})}
export{r as n,c as t};