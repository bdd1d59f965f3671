import{En as e,Et as t}from"./shared.js";import{c,n,s}from"./Values.js";var a=`argument.`
;function o(e,t){let c=new FormData(e)
;return s(t,e=>String(c.get(a+e)??``))}
function i({kind:e,choices:t,schema:{format:c}}){switch(e){case`choice`:return{emptyLabel:``,choices:t.map((e,t)=>({value:String(t),label:n(e)}))};case`number`:return{inputMode:`decimal`};case`text`:return{type:c===`date`||c===`email`?c:`text`};case`lines`:case`json`:return{lines:3}}}
function r({parameters:n,invalid:s}){return n.map(n=>{let{name:o,label:r,help:l,kind:u,isRequired:d}=n
,f=[!d&&c(`optional`),(u===`lines`||u===`json`)&&c(`hint.${u}`)]
;return e(`div`,{children:[e(t,{name:a+o,label:r,hint:f.filter(Boolean).join(`, `),required:d,autocomplete:`off`,error:s.includes(o)?c(u===`number`?`invalid.number`:`invalid.json`):void 0,...i(n)}),l&&e(`p`,{class:`soft small-text`,children:l})]},o)})}
export{o as n,r as t};