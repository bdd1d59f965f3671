import{ct as e,lt as t,ut as n,yn as r}from"./shared.js";import{G as i,L as a,N as o,V as s,d,dt as c,ft as u,l,t as f,ut as p,w,z as h}from"./words.js";import{t as g}from"./Link.js";var _=({message:e})=>e.startsWith(`this secret is stored and exported in plain`)
,v=e=>e.filter(e=>!_(e))
,y=(e,{section:t,path:n})=>i(s(e.properties?.[t]??{}),n)
;function b(e){return Object.keys(e.properties??{}).flatMap(t=>[[t],...b(i(e,[t])).map(e=>[t,...e])])}
var x=e=>(e[`x-order`]??[]).flatMap(t=>b(y(e,{section:t,path:[]})).map(e=>({section:t,path:e})))
,S=[[/ \(or (false to keep it so|the setting [\w.]+)\)|, unless every node has the setting .*/g,``],[/\. [^.]*(empty table|`holdfast |process setting `[\w.]+`)[^.]*\./g,`.`],[/: `\{ [^`]*\}`\./,`.`],[/`(\[[\w.]+\])`/g,`$1`],[/\[(\w+)\.NAME\]/g,`[$1]`],[/add \[(\w+)\] with `(\w+)`/g,"set `$1.$2`"],[/`(\w+)` (?:in|of|aus|von) \[(\w+)\]/g,"`$2.$1`"],[/\badd (?=\[)/g,`set up `],[/the (?:table|key) (?=[[`])/g,``],[/\] table/g,`] entry`],[/\bset (\w+) = true/g,"turn on `$1`"],[/ (\w+) = true/g," `$1`"],[/(, such as|: write) \w+ = [[{].*|; `\{\}` for none/g,``],[/\b(who is|set to) not ready/g,`$1 unavailable`],[/name of the table/g,`name of the entry`],[/Without this table/g,`Without these settings`]]
,C=/\b(service|queue|team|step|flow|agent|template|channel|such as|, not) $/
,m=({section:e,path:t},n=``)=>({section:e,...n&&{name:n},...t.length>0&&{field:t.join(`.`)}})
;function T({text:i,lang:c,section:u=``,path:p=[],name:w,withoutLinks:_}){let v=(c?i:t(i)).replace(/\[([^\]]+)\]\([^)]+\)/g,`$1`)
,b=a.value?v.split("`").map((e,t)=>t%2==1?{code:e}:e):function(e,t,r){let i=S.reduce((e,[t,n])=>e.replace(t,n),r).split(/(`[^`]*`|\[\w+\])/)
;return i.map((r,a)=>{if(a%2==0)return n(r);let o=r.slice(1,-1)
;return r.startsWith(`[`)?e[`x-order`]?.includes(o)?{section:o,path:[]}:r:C.test(i[a-1]??``)?{code:o}:function(e,t,n){let r=s(y(e,t))
;if([r,r.anyOf?.[1]].some(e=>h(e).includes(n)))return{choice:n};let i=n.split(`.`)
,[a=``,...o]=i
;return[{section:t.section,path:[...t.path.slice(0,-1),...i]},{section:t.section,path:i},...o.length>0?[{section:a,path:o}]:[],{section:`service`,path:i}].find(({section:t,path:n})=>Object.hasOwn(y(e,{section:t,path:n.slice(0,-1)}).properties??{},n.at(-1)??``))??(n.includes(`_`)?x(e).find(({path:e})=>e.at(-1)===n):void 0)??{code:n}}(e,t,o)})}(o.data.value??{},{section:u,path:p},v)
;return r(`span`,{lang:c??e(i),children:b.map(e=>{if(typeof e==`string`)return e;if(`code`in e)return r(`code`,{children:e.code});if(`choice`in e)return r(`q`,{children:f(e.choice)});let t=e.path.length>0?l(e.section,e.path):d(e.section)
,n=e.section!==u&&p.length>0&&e.path.at(-1)===p.at(-1)?`${d(e.section)} › ${t}`:t
;return _?r(`q`,{children:n}):r(g,{to:m(e,e.section===u?w:``),children:n})})})}
function E(e,t){let[n,r=e===`service_defaults`?`service`:e]=t.filter(e=>!/^\d+$/.test(e)).reverse()
,i=n===void 0?e:`${r}.${n}`
,a=[w.value&&`oneUnit:${n??e}`,i].map(e=>`help.${e}`).find(e=>Object.hasOwn(u,e))
;return a?p(a):c.value[i]??c.value[`*.${n}`]}
function D({section:e,path:t,schema:n}){let i=E(e,t)
,a=n[`x-description`]
,o=i?document.documentElement.lang:`en`
;return r(`p`,{class:`soft`,children:[r(T,{withoutLinks:!0,section:e,path:t,text:i??n.description??``,lang:o}),` `,a&&r(T,{withoutLinks:!0,section:e,text:a})]})}
export{x as a,v as c,E as i,T as n,y as o,m as r,_ as s,D as t};