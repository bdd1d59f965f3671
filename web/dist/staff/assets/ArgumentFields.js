import{En as e,Et as t}from"./shared.js";import{c as n,n as r,s as i}from"./Values.js";var a=`argument.`
;function o(e,t){let n=new FormData(e)
;return i(t,e=>String(n.get(a+e)??``))}
function s({kind:e,choices:t,schema:{format:n}}){switch(e){case`choice`:return{emptyLabel:``,choices:t.map((e,t)=>({value:String(t),label:r(e)}))};case`number`:return{inputMode:`decimal`};case`text`:return{type:n===`date`||n===`email`?n:`text`};case`lines`:case`json`:return{lines:3}}}
function c({parameters:r,invalid:i}){return r.map(r=>{let{name:o,label:c,help:l,kind:u,isRequired:d}=r
,f=[!d&&n(`optional`),(u===`lines`||u===`json`)&&n(`hint.${u}`)]
;return e(`div`,{children:[e(t,{name:a+o,label:c,hint:f.filter(Boolean).join(`, `),required:d,autocomplete:`off`,error:i.includes(o)?n(u===`number`?`invalid.number`:`invalid.json`):void 0,...s(r)}),l&&e(`p`,{class:`soft small-text`,children:l})]},o)})}
export{o as n,c as t};