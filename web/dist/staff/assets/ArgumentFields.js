import{En as e,Et as t}from"./shared.js";import{r}from"./runs.js";import{a,n}from"./Values.js";var i=`argument.`
;function o(e,t){let r=new FormData(e)
;return a(t,e=>String(r.get(i+e)??``))}
function s({kind:e,choices:t,schema:{format:r}}){switch(e){case`choice`:return{emptyLabel:``,choices:t.map((e,t)=>({value:String(t),label:n(e)}))};case`number`:return{inputMode:`decimal`};case`text`:return{type:r===`date`||r===`email`?r:`text`};case`lines`:case`json`:return{lines:3}}}
function c({parameters:a,invalid:n}){return a.map(a=>{let{name:o,label:c,help:l,kind:u,isRequired:d}=a
,f=[!d&&r(`optional`),(u===`lines`||u===`json`)&&r(`hint.${u}`)]
;return e(`div`,{children:[e(t,{name:i+o,label:c,hint:f.filter(Boolean).join(`, `),required:d,autocomplete:`off`,error:n.includes(o)?r(u===`number`?`invalid.number`:`invalid.json`):void 0,...s(a)}),l&&e(`p`,{class:`soft small-text`,children:l})]},o)})}
export{o as n,c as t};