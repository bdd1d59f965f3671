import{r as e}from"./runs.js";import{En as t,wr as n}from"./shared.js";var r=e=>typeof e==`object`&&!!e&&!Array.isArray(e)
,i=e=>r(e)?e:{}
,a=e=>typeof e==`string`?e:``
,o=e=>n(e.replace(/([a-z])([A-Z])(?=[a-z])/g,(e,t,n)=>`${t} ${n.toLowerCase()}`))
,s=8
;function c(e,t,n=0){let{$ref:r,allOf:o,anyOf:l,oneOf:u,...d}=i(e)
,f=a(r).split(`/`).slice(1).reduce((e,t)=>Object(e)[t.replaceAll(`~1`,`/`).replaceAll(`~0`,`~`)],t)
,p=[r?f:[],o??[],l??[],u??[]].flat().map(i).filter(e=>e.type!==`null`)
,m=p.length===1&&n<s?c(p[0],t,n+1):{}
,h=(p.length>0?p:[d]).map(e=>e.const)
,g={...m,...!h.includes(void 0)&&{enum:h},...d}
,_=[g.type].flat().filter(e=>e!==`null`)
;return _.length===1?{...g,type:_[0]}:g}
function l({type:e,items:t},n){return e===`string`?`text`:e===`number`||e===`integer`?`number`:e===`array`&&c(t,n).type===`string`?`lines`:`json`}
function u(e){let t=i(e)
,{properties:n,required:r}=t
,s=i(n)
,u=Array.isArray(r)?r:[]
;return[...new Set([...u,...Object.keys(s)])].map(e=>{let n=c(s[e],t)
,r=Array.isArray(n.enum)?n.enum:n.type===`boolean`?[!0,!1]:[]
;return{name:e,label:a(i(s[e]).title)||o(e),help:a(n.description),isRequired:u.includes(e),kind:r.length>0?`choice`:l(n,t),choices:r,schema:n}})}
var d=/^(?!-?[1-9]\d{0,2},\d{3}$)-?(\d+|\d*[.,]\d+)$/
;function f({kind:e,choices:t},n){if(e===`text`)return n;if(e===`choice`)return t[Number(n)];if(e===`lines`)return n.split(`
`).flatMap(e=>e.trim()||[]);if(e!==`number`||d.test(n))try{return JSON.parse(e===`number`?String(Number(n.replace(`,`,`.`))):n,(e,t)=>{if(typeof t==`number`&&Math.abs(t)>2**53-1)throw RangeError();return t})}catch{}}
function p(e,t){let n=e.filter(({name:e})=>t(e).trim()).map(e=>[e.name,f(e,t(e.name).trim())])
;return{args:Object.fromEntries(n),invalid:n.filter(([,e])=>e===void 0).map(([e])=>e)}}
var m=3
;function h(t){return typeof t==`boolean`?e(t?`yes`:`no`):t===null||t===``?`–`:(typeof t==`string`?t:JSON.stringify(t)).replace(/[\u202a-\u202e\u2066-\u2069]/g,e=>`\\u${e.charCodeAt(0).toString(16)}`)}
function g({value:e,labels:n,depth:i=0}){if(i>=m||!(r(e)||Array.isArray(e)))return t(`bdi`,{class:`action-value`,children:h(e)});if(Array.isArray(e))return t(`ul`,{class:`action-list`,children:e.map((e,n)=>t(`li`,{children:t(g,{value:e,depth:i+1})},n))});let a=[...new Set([...n?.keys()??[],...Object.keys(e)])].filter(t=>Object.hasOwn(e,t))
;return t(`dl`,{class:`action-values`,children:a.map(r=>t(`div`,{children:[t(`dt`,{children:n?.get(r)??h(o(r))}),t(`dd`,{children:t(g,{value:e[r],depth:i+1})})]},r))})}
export{p as a,u as i,h as n,o as r,g as t};