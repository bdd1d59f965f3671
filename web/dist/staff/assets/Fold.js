import{En as e,Yr as t,_t as n,gt as r,li as i,un as a}from"./shared.js";import{B as o,I as s,N as c,R as l,W as u,d,dt as f,l as p,lt as m,t as h,ut as g,w as _}from"./words.js";import{t as v}from"./Link.js";var y=({message:e})=>e.startsWith(`this secret is stored and exported in plain`)
,b=e=>e.filter(e=>!y(e))
,x=(e,{section:t,path:n})=>u(o(e.properties?.[t]??{}),n)
;function S(e){return Object.keys(e.properties??{}).flatMap(t=>[[t],...S(u(e,[t])).map(e=>[t,...e])])}
var C=e=>(e[`x-order`]??[]).flatMap(t=>S(x(e,{section:t,path:[]})).map(e=>({section:t,path:e})))
,w=[[/ \(or (false to keep it so|the setting [\w.]+)\)|, unless every node has the setting .*/g,``],[/\. [^.]*(empty table|`holdfast |process setting `[\w.]+`)[^.]*\./g,`.`],[/: `\{ [^`]*\}`\./,`.`],[/`(\[[\w.]+\])`/g,`$1`],[/\[(\w+)\.NAME\]/g,`[$1]`],[/add \[(\w+)\] with `(\w+)`/g,"set `$1.$2`"],[/`(\w+)` (?:in|of|aus|von) \[(\w+)\]/g,"`$2.$1`"],[/\badd (?=\[)/g,`set up `],[/the (?:table|key) (?=[[`])/g,``],[/\] table/g,`] entry`],[/\bset (\w+) = true/g,"turn on `$1`"],[/ (\w+) = true/g," `$1`"],[/(, such as|: write) \w+ = [[{].*|; `\{\}` for none/g,``],[/\b(who is|set to) not ready/g,`$1 unavailable`],[/name of the table/g,`name of the entry`],[/Without this table/g,`Without these settings`],[/, which needs level \d,/g,`,`]]
,T=/\b(service|queue|step|flow|agent|template|channel|such as|, not) $/
;function E(e,t,n){let r=o(x(e,t))
;if([r,r.anyOf?.[1]].some(e=>l(e).includes(n)))return{choice:n};let i=n.split(`.`)
,[a=``,...s]=i
;return[{section:t.section,path:[...t.path.slice(0,-1),...i]},{section:t.section,path:i},...s.length>0?[{section:a,path:s}]:[],{section:`service`,path:i}].find(({section:t,path:n})=>Object.hasOwn(x(e,{section:t,path:n.slice(0,-1)}).properties??{},n.at(-1)??``))??(n.includes(`_`)?C(e).find(({path:e})=>e.at(-1)===n):void 0)??{code:n}}
function D(e,t,n){let r=w.reduce((e,[t,n])=>e.replace(t,n),n).split(/(`[^`]*`|\[\w+\])/)
;return r.map((n,i)=>{if(i%2==0)return n;let a=n.slice(1,-1)
;return n.startsWith(`[`)?e[`x-order`]?.includes(a)?{section:a,path:[]}:n:T.test(r[i-1]??``)?{code:a}:E(e,t,a)})}
var O=({section:e,path:t},n=``)=>({section:e,...n&&{name:n},...t.length>0&&{field:t.join(`.`)}})
;function k({text:t,lang:i,section:a=``,path:o=[],name:l,plain:u}){let f=(i?t:n(t)).replace(/\[([^\]]+)\]\([^)]+\)/g,`$1`)
,m=s.value?f.split("`").map((e,t)=>t%2==1?{code:e}:e):D(c.data.value??{},{section:a,path:o},f)
;return e(`span`,{lang:i??r(t),children:m.map(t=>{if(typeof t==`string`)return t;if(`code`in t)return e(`code`,{children:t.code});if(`choice`in t)return e(`q`,{children:h(t.choice)});let n=t.path.length>0?p(t.section,t.path):d(t.section)
,r=t.section!==a&&o.length>0&&t.path.at(-1)===o.at(-1)?`${d(t.section)} › ${n}`:n
;return u?e(`q`,{children:r}):e(v,{to:O(t,t.section===a?l:``),children:r})})})}
function A(e,t){let[n,r=e===`service_defaults`?`service`:e]=t.filter(e=>!/^\d+$/.test(e)).reverse()
,i=n===void 0?e:`${r}.${n}`
,a=[_.value&&`oneUnit:${n??e}`,i].map(e=>`help.${e}`).find(e=>Object.hasOwn(f,e))
;return a?m(a):g.value[i]??g.value[`*.${n}`]}
function j({section:t,path:n,schema:r}){let i=A(t,n)
,a=r[`x-description`]
,o=i?document.documentElement.lang:`en`
;return e(`p`,{class:`soft`,children:[e(k,{plain:!0,section:t,path:n,text:i??r.description??``,lang:o}),` `,a&&e(k,{plain:!0,section:t,text:a})]})}
function M({title:n,summary:r,reveal:o,children:s}){let c=t(!!o)
;return i(()=>{o&&(c.value=!0)
},[o]),e(`div`,{class:r===void 0?`admin-fold`:`admin-fold group`,children:[e(`button`,{type:`button`,"aria-expanded":c.value,onClick:()=>c.value=!c.value,children:[e(a,{size:`small`}),e(`b`,{children:n}),r&&!c.value&&e(`span`,{class:`soft cut`,"aria-hidden":`true`,children:r})]}),c.value&&e(`div`,{children:s})]})}
export{A as a,y as c,O as i,b as l,j as n,C as o,k as r,x as s,M as t};