import{En as e,Ur as t,_t as n,gt as r,ri as i,un as a}from"./shared.js";import{B as o,I as s,N as c,R as l,W as u,d,dt as f,l as p,lt as m,t as h,ut as g,w as _}from"./words.js";import{t as v}from"./Link.js";var y=(e,{section:t,path:n})=>u(o(e.properties?.[t]??{}),n)
;function b(e){return Object.keys(e.properties??{}).flatMap(t=>[[t],...b(u(e,[t])).map(e=>[t,...e])])}
var x=e=>(e[`x-order`]??[]).flatMap(t=>b(y(e,{section:t,path:[]})).map(e=>({section:t,path:e})))
,S=[[/ \(or (false to keep it so|the setting [\w.]+)\)|, unless every node has the setting .*/g,``],[/\. [^.]*(empty table|`holdfast |process setting `[\w.]+`)[^.]*\./g,`.`],[/: `\{ [^`]*\}`\./,`.`],[/`(\[[\w.]+\])`/g,`$1`],[/\[(\w+)\.NAME\]/g,`[$1]`],[/add \[(\w+)\] with `(\w+)`/g,"set `$1.$2`"],[/`(\w+)` (?:in|of|aus|von) \[(\w+)\]/g,"`$2.$1`"],[/\badd (?=\[)/g,`set up `],[/the (?:table|key) (?=[[`])/g,``],[/\] table/g,`] entry`],[/\bset (\w+) = true/g,"turn on `$1`"],[/ (\w+) = true/g," `$1`"],[/(, such as|: write) \w+ = [[{].*|; `\{\}` for none/g,``],[/\b(who is|set to) not ready/g,`$1 unavailable`],[/name of the table/g,`name of the entry`],[/Without this table/g,`Without these settings`],[/, which needs level \d,/g,`,`]]
,C=/\b(service|queue|step|flow|agent|template|channel|such as|, not) $/
;function w(e,t,n){let r=o(y(e,t))
;if([r,r.anyOf?.[1]].some(e=>l(e).includes(n)))return{choice:n};let i=n.split(`.`)
,[a=``,...s]=i
;return[{section:t.section,path:[...t.path.slice(0,-1),...i]},{section:t.section,path:i},...s.length>0?[{section:a,path:s}]:[],{section:`service`,path:i}].find(({section:t,path:n})=>Object.hasOwn(y(e,{section:t,path:n.slice(0,-1)}).properties??{},n.at(-1)??``))??(n.includes(`_`)?x(e).find(({path:e})=>e.at(-1)===n):void 0)??{code:n}}
function T(e,t,n){let r=S.reduce((e,[t,n])=>e.replace(t,n),n).split(/(`[^`]*`|\[\w+\])/)
;return r.map((n,i)=>{if(i%2==0)return n;let a=n.slice(1,-1)
;return n.startsWith(`[`)?e[`x-order`]?.includes(a)?{section:a,path:[]}:n:C.test(r[i-1]??``)?{code:a}:w(e,t,a)})}
var E=({section:e,path:t},n=``)=>({section:e,...n&&{name:n},...t.length>0&&{field:t.join(`.`)}})
;function D({text:t,lang:i,section:a=``,path:o=[],name:l,plain:u}){let f=(i?t:n(t)).replace(/\[([^\]]+)\]\([^)]+\)/g,`$1`)
,m=s.value?f.split("`").map((e,t)=>t%2==1?{code:e}:e):T(c.data.value??{},{section:a,path:o},f)
;return e(`span`,{lang:i??r(t),children:m.map(t=>{if(typeof t==`string`)return t;if(`code`in t)return e(`code`,{children:t.code});if(`choice`in t)return e(`q`,{children:h(t.choice)});let n=t.path.length>0?p(t.section,t.path):d(t.section)
,r=t.section!==a&&o.length>0&&t.path.at(-1)===o.at(-1)?`${d(t.section)} › ${n}`:n
;return u?e(`q`,{children:r}):e(v,{to:E(t,t.section===a?l:``),children:r})})})}
function O(e,t){let[n,r=e===`service_defaults`?`service`:e]=t.filter(e=>!/^\d+$/.test(e)).reverse()
,i=n===void 0?e:`${r}.${n}`
,a=[_.value&&`oneUnit:${n??e}`,i].map(e=>`help.${e}`).find(e=>Object.hasOwn(f,e))
;return a?m(a):g.value[i]??g.value[`*.${n}`]}
function k({section:t,path:n,schema:r}){let i=O(t,n)
,a=r[`x-description`]
,o=i?document.documentElement.lang:`en`
;return e(`p`,{class:`soft`,children:[e(D,{plain:!0,section:t,path:n,text:i??r.description??``,lang:o}),` `,a&&e(D,{plain:!0,section:t,text:a})]})}
function A({title:n,summary:r,reveal:o,children:s}){let c=t(!!o)
;return i(()=>{o&&(c.value=!0)
},[o]),e(`div`,{class:r===void 0?`admin-fold`:`admin-fold group`,children:[e(`button`,{type:`button`,"aria-expanded":c.value,onClick:()=>c.value=!c.value,children:[e(a,{size:`small`}),e(`b`,{children:n}),r&&!c.value&&e(`span`,{class:`soft cut`,"aria-hidden":`true`,children:r})]}),c.value&&e(`div`,{children:s})]})}
export{O as a,E as i,k as n,x as o,D as r,y as s,A as t};