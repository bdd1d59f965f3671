import{V as e}from"./talk.js";import{i as t}from"./runs.js";import{_r as n,yn as r}from"./shared.js";var i=e=>typeof e==`object`&&!!e&&!Array.isArray(e)
,a=e=>i(e)?e:{}
,o=e=>typeof e==`string`?e:``
,s=e=>n(e.replace(/([a-z])([A-Z])(?=[a-z])/g,(e,t,n)=>`${t} ${n.toLowerCase()}`))
,c=8
;function l(e,t,n=0){let{$ref:r,allOf:i,anyOf:s,oneOf:u,...d}=a(e)
,f=o(r).split(`/`).slice(1).reduce((e,t)=>Object(e)[t.replaceAll(`~1`,`/`).replaceAll(`~0`,`~`)],t)
,p=[r?f:[],i??[],s??[],u??[]].flat().map(a).filter(e=>e.type!==`null`)
,m=p.length===1&&n<c?l(p[0],t,n+1):{}
,h=(p.length>0?p:[d]).map(e=>e.const)
,g={...m,...!h.includes(void 0)&&{enum:h},...d}
,_=[g.type].flat().filter(e=>e!==`null`)
;return _.length===1?{...g,type:_[0]}:g}
function u({type:e,items:t},n){return e===`string`?`text`:e===`number`||e===`integer`?`number`:e===`array`&&l(t,n).type===`string`?`lines`:`json`}
function d(e){let t=a(e)
,{properties:n,required:r}=t
,i=a(n)
,c=Array.isArray(r)?r:[]
;return[...new Set([...c,...Object.keys(i)])].map(e=>{let n=l(i[e],t)
,r=Array.isArray(n.enum)?n.enum:n.type===`boolean`?[!0,!1]:[]
;return{name:e,label:o(a(i[e]).title)||s(e),help:o(n.description),isRequired:c.includes(e),kind:r.length>0?`choice`:u(n,t),choices:r,schema:n}})}
var f=/^(?!-?[1-9]\d{0,2},\d{3}$)-?(\d+|\d*[.,]\d+)$/
;function p({kind:e,choices:t},n){if(e===`text`)return n;if(e===`choice`)return t[Number(n)];if(e===`lines`)return n.split(`
`).flatMap(e=>e.trim()||[]);if(e!==`number`||f.test(n))try{return JSON.parse(e===`number`?String(Number(n.replace(`,`,`.`))):n,(e,t)=>{if(typeof t==`number`&&Math.abs(t)>2**53-1)throw RangeError();return t})}catch{}}
function m(e,t){let n=e.filter(({name:e})=>t(e).trim()).map(e=>[e.name,p(e,t(e.name).trim())])
;return{args:Object.fromEntries(n),invalid:n.filter(([,e])=>e===void 0).map(([e])=>e)}}
var h=6
,g=38
;function _(e){return typeof e==`boolean`?t(e?`yes`:`no`):e===null||e===``||Array.isArray(e)&&e.length===0?`–`:(typeof e==`string`?e:JSON.stringify(e)).replace(/[\u202a-\u202e\u2066-\u2069]/g,e=>`\\u${e.charCodeAt(0).toString(16)}`)}
var v=e=>typeof e==`object`&&!!e&&Object.keys(e).length>0
,y=t=>typeof t==`string`&&/^https:\/\/\S+$/i.test(t)?e(t):null
;function b({value:e,labels:t,isResult:n=!1,depth:a=0}){let o=n&&y(e)
;if(o)return r(`a`,{class:`action-value`,href:o,title:o,target:`_blank`,rel:`noopener noreferrer`,children:new URL(o).host});if(a>=h||!v(e))return r(`bdi`,{class:`action-value`,children:_(e)});let c={isResult:n,depth:a+1}
;if(Array.isArray(e)){let t=n&&e.every(i)?function(e){let t=[]
,n=g
;for(let r
 of new Set(e.flatMap(Object.keys))){let i=e.map(e=>e[r]??null)
;if(i.some(e=>v(e)||y(e)))continue;let a=[s(r),...i.map(_)]
,o=Math.max(...a.flatMap(e=>e.split(` `)).map(({length:e})=>e))+1
;o>n||a.some(({length:e})=>e>g)||(n-=o,t.push(r))
}return t}(e):[]
;return t.length>0?r(x,{rows:e,columns:t,depth:a+1}):r(`ul`,{class:`action-list`,children:e.map((e,t)=>r(`li`,{children:r(b,{value:e,...c})},t))})}let l=new Map(Object.entries(e))
,u=[...new Set([...t?.keys()??[],...l.keys()])].filter(e=>l.has(e))
;return r(`dl`,{class:`action-values`,children:u.map(e=>r(`div`,{class:v(l.get(e))?`nested`:void 0,children:[r(`dt`,{children:t?.get(e)??_(s(e))}),r(`dd`,{children:r(b,{value:l.get(e),...c})})]},e))})}
function x({rows:e,columns:t,depth:n}){return r(`table`,{class:`action-table`,children:[r(`thead`,{children:r(`tr`,{children:t.map(e=>r(`th`,{children:_(s(e))},e))})}),e.map((e,i)=>{let a=Object.entries(e).filter(([e,n])=>!t.includes(e)&&n!==null)
;return r(`tbody`,{children:[r(`tr`,{children:t.map(t=>r(`td`,{children:r(`bdi`,{children:_(e[t]??null)})},t))}),a.length>0&&r(`tr`,{children:r(`td`,{colSpan:t.length,children:r(b,{value:Object.fromEntries(a),isResult:!0,depth:n})})})]},i)})]})}
export{d as a,s as i,_ as n,m as o,i as r,b as t};