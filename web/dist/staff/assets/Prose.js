import{En as e,_t as t,gt as n}from"./shared.js";import{G as r,L as i,P as a,T,V as s,d,dt as c,ft as u,l,t as f,ut as p,z as m}from"./words.js";import{t as h}from"./Link.js";var g=({message:e})=>e.startsWith(`this secret is stored and exported in plain`)
,_=e=>e.filter(e=>!g(e))
,v=(e,{section:t,path:n})=>r(s(e.properties?.[t]??{}),n)
;function y(e){return Object.keys(e.properties??{}).flatMap(t=>[[t],...y(r(e,[t])).map(e=>[t,...e])])}
var b=e=>(e[`x-order`]??[]).flatMap(t=>y(v(e,{section:t,path:[]})).map(e=>({section:t,path:e})))
,x=[[/ \(or (false to keep it so|the setting [\w.]+)\)|, unless every node has the setting .*/g,``],[/\. [^.]*(empty table|`holdfast |process setting `[\w.]+`)[^.]*\./g,`.`],[/: `\{ [^`]*\}`\./,`.`],[/`(\[[\w.]+\])`/g,`$1`],[/\[(\w+)\.NAME\]/g,`[$1]`],[/add \[(\w+)\] with `(\w+)`/g,"set `$1.$2`"],[/`(\w+)` (?:in|of|aus|von) \[(\w+)\]/g,"`$2.$1`"],[/\badd (?=\[)/g,`set up `],[/the (?:table|key) (?=[[`])/g,``],[/\] table/g,`] entry`],[/\bset (\w+) = true/g,"turn on `$1`"],[/ (\w+) = true/g," `$1`"],[/(, such as|: write) \w+ = [[{].*|; `\{\}` for none/g,``],[/\b(who is|set to) not ready/g,`$1 unavailable`],[/name of the table/g,`name of the entry`],[/Without this table/g,`Without these settings`]]
,S=/\b(service|queue|step|flow|agent|template|channel|such as|, not) $/
,C=({section:e,path:t},n=``)=>({section:e,...n&&{name:n},...t.length>0&&{field:t.join(`.`)}})
;function w({text:r,lang:T,section:c=``,path:u=[],name:p,plain:g}){let _=(T?r:t(r)).replace(/\[([^\]]+)\]\([^)]+\)/g,`$1`)
,y=i.value?_.split("`").map((e,t)=>t%2==1?{code:e}:e):function(e,t,n){let r=x.reduce((e,[t,n])=>e.replace(t,n),n).split(/(`[^`]*`|\[\w+\])/)
;return r.map((n,i)=>{if(i%2==0)return n;let a=n.slice(1,-1)
;return n.startsWith(`[`)?e[`x-order`]?.includes(a)?{section:a,path:[]}:n:S.test(r[i-1]??``)?{code:a}:function(e,t,n){let r=s(v(e,t))
;if([r,r.anyOf?.[1]].some(e=>m(e).includes(n)))return{choice:n};let i=n.split(`.`)
,[a=``,...T]=i
;return[{section:t.section,path:[...t.path.slice(0,-1),...i]},{section:t.section,path:i},...T.length>0?[{section:a,path:T}]:[],{section:`service`,path:i}].find(({section:t,path:n})=>Object.hasOwn(v(e,{section:t,path:n.slice(0,-1)}).properties??{},n.at(-1)??``))??(n.includes(`_`)?b(e).find(({path:e})=>e.at(-1)===n):void 0)??{code:n}}(e,t,a)})}(a.data.value??{},{section:c,path:u},_)
;return e(`span`,{lang:T??n(r),children:y.map(t=>{if(typeof t==`string`)return t;if(`code`in t)return e(`code`,{children:t.code});if(`choice`in t)return e(`q`,{children:f(t.choice)});let n=t.path.length>0?l(t.section,t.path):d(t.section)
,r=t.section!==c&&u.length>0&&t.path.at(-1)===u.at(-1)?`${d(t.section)} › ${n}`:n
;return g?e(`q`,{children:r}):e(h,{to:C(t,t.section===c?p:``),children:r})})})}
function o(e,t){let[n,r=e===`service_defaults`?`service`:e]=t.filter(e=>!/^\d+$/.test(e)).reverse()
,i=n===void 0?e:`${r}.${n}`
,a=[T.value&&`oneUnit:${n??e}`,i].map(e=>`help.${e}`).find(e=>Object.hasOwn(u,e))
;return a?p(a):c.value[i]??c.value[`*.${n}`]}
function E({section:t,path:n,schema:r}){let i=o(t,n)
,a=r[`x-description`]
,T=i?document.documentElement.lang:`en`
;return e(`p`,{class:`soft`,children:[e(w,{plain:!0,section:t,path:n,text:i??r.description??``,lang:T}),` `,a&&e(w,{plain:!0,section:t,text:a})]})}
export{b as a,_ as c,o as i,w as n,v as o,C as r,g as s,E as t};