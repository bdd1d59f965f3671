import{En as e,Et as t,Yr as n,ft as r,k as i,yt as a}from"./shared.js";import{B as o,D as s,I as c,O as l,S as u,U as d,a as f,lt as p,n as m,x as h}from"./words.js";import{a as g,n as _}from"./Link.js";var v=64
;function y(e,t){let n=e===`agent`?/[^a-z0-9._@'+#-]+/g:/[^a-z0-9-]+/g
;return i(t).replace(n,`-`).replace(/^-+|-+$/g,``).slice(0,v)}
async function b(e,t){let{entries:n}=await l(t,{limit:2})
,r=new Set([...n,...e.entries.peek().filter(e=>e.section===t)].map(({name:e})=>e))
;return r.size===1?[...r][0]:void 0}
async function x(e,t,n){for(let r=1
;;r+=1){let i=r===1?``:`-${r}`
,a=await u({section:t,name:n.slice(0,v-i.length)+i})
;if(!a.base&&!e.find(a))return a}}
var S=()=>({zone:Intl.DateTimeFormat().resolvedOptions().timeZone,open:[`mon-fri 09:00-17:00`]})
;async function C(e,t,n,r,i){let a={}
;for(let{name:c,schema:l,required:u}
of d(h(t),i)){[`title`,`nick`].includes(c)&&(u||r!==n)&&(a[c]=r);
let t=l[`x-new-value`]
;t!==void 0&&(l[`x-level`]??0)<=s.value&&(a[c]=t);
let i=u&&o(l)[`x-section`]
,d=i&&await b(e,i)
;d&&(a[c]=l[`x-kind`]===`list`?[d]:d)
}if(t===`hours`)return S();if(t===`key`&&(a.key_sha256=await e.generateKey()),t===`queue`&&s.value>=3&&(a.pull=!0),t===`service`&&(a.dispositions=p(`new.dispositions`).split(`, `)),t===`agent`){let t=await b(e,`queue`)
;return{...a,roles:[`agent`],capacity:3,...t&&{queues:[t]}}}return a}
function w({section:i,preset:o,onClose:s}){let l=g()
,d=n(o?.title??``)
,v=n(``)
,{busy:b,error:S,run:w}=r(f)
,T=y(i,d.value)
,E=T!==``||d.value.trim()!==``&&h(i)[`x-order`]?.includes(`title`)
,D=async()=>{let e=d.value.trim()
,t=y(i,e)
,n=await(t?u({section:i,name:t}):x(l,i,y(i,i)))
,r={section:i,name:n.name}
;if(n.base||l.find(r)){v.value=r.name;
return}let a=await o?.values()
;l.put(n,{...await C(l,i,r.name,e,a),...a}),_(r)
}
;return e(a,{title:p(`new.title`,{kind:m(i)}),action:p(`new.continue`),disabled:!E||b.value,error:S.value,onSubmit:()=>void w(D),onClose:s,children:[e(t,{label:p(i===`agent`?`new.signInName`:`list.name`),autocomplete:`off`,value:d.value,error:T&&v.value===T?p(`new.taken`,{name:T}):void 0,onInput:({currentTarget:e})=>d.value=e.value}),d.value.trim()&&!E&&e(`p`,{class:`soft`,children:p(`new.rule`)}),T&&(c.value||i===`agent`)&&e(`p`,{class:`soft`,children:p(`new.storedAs`,{name:T})})]})}
export{x as a,S as i,C as n,y as r,w as t};