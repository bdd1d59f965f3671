import{O as e,Vr as t,_t as n,ut as r,wn as i,wt as a}from"./shared.js";import{B as o,D as s,I as c,O as l,S as u,U as d,a as f,lt as p,n as m,x as h}from"./words.js";import{a as g,n as _}from"./Link.js";var v=64
;function y(t,n){let r=t===`agent`?/[^a-z0-9._@'+#-]+/g:/[^a-z0-9-]+/g
;return e(n).replace(r,`-`).replace(/^-+|-+$/g,``).slice(0,v)}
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
function w({section:e,preset:o,onClose:s}){let l=g()
,d=t(o?.title??``)
,v=t(``)
,{busy:b,error:S,run:w}=r(f)
,T=y(e,d.value)
,E=T!==``||d.value.trim()!==``&&h(e)[`x-order`]?.includes(`title`)
,D=async()=>{let t=d.value.trim()
,n=y(e,t)
,r=await(n?u({section:e,name:n}):x(l,e,y(e,e)))
,i={section:e,name:r.name}
;if(r.base||l.find(i)){v.value=i.name;
return}let a=await o?.values()
;l.put(r,{...await C(l,e,i.name,t,a),...a}),_(i)
}
;return i(n,{title:p(`new.title`,{kind:m(e)}),action:p(`new.continue`),disabled:!E||b.value,error:S.value,onSubmit:()=>void w(D),onClose:s,children:[i(a,{label:p(e===`agent`?`new.signInName`:`list.name`),autocomplete:`off`,value:d.value,error:T&&v.value===T?p(`new.taken`,{name:T}):void 0,onInput:({currentTarget:e})=>d.value=e.value}),d.value.trim()&&!E&&i(`p`,{class:`soft`,children:p(`new.rule`)}),T&&(c.value||e===`agent`)&&i(`p`,{class:`soft`,children:p(`new.storedAs`,{name:T})})]})}
export{x as a,S as i,C as n,y as r,w as t};