import{En as e,Et as t,Xr as n,ft as r,yt as i}from"./shared.js";import{B as a,D as o,I as s,O as c,S as l,U as u,a as d,lt as f,n as p,x as m}from"./words.js";import{a as h,n as g}from"./Link.js";import{t as _}from"./name.js";var v={type:`object`,properties:{order:{type:`string`}},required:[`order`]}
;async function y(e,t){let{entries:n}=await c(t,{limit:2})
,r=new Set([...n,...e.entries.peek().filter(e=>e.section===t)].map(({name:e})=>e))
;return r.size===1?[...r][0]:void 0}
async function b(e,t,n){for(let r=1
;;r+=1){let i=r===1?``:`-${r}`
,a=await l({section:t,name:n.slice(0,64-i.length)+i})
;if(!a.base&&!e.find(a))return a}}
var x=()=>({zone:Intl.DateTimeFormat().resolvedOptions().timeZone,open:[`mon-fri 09:00-17:00`]})
;async function S(e,t,n,r,i){let s={}
;for(let{name:c,schema:l,required:d}
of u(m(t),i)){[`title`,`nick`].includes(c)&&(d||r!==n)&&(s[c]=r);
let t=l[`x-new-value`]
;t!==void 0&&(l[`x-level`]??0)<=o.value&&(s[c]=t);
let i=d&&a(l)[`x-section`]
,u=i&&await y(e,i)
;u&&(s[c]=l[`x-kind`]===`list`?[u]:u)
}if(t===`hours`)return x();if(t===`action`&&(s.parameters=JSON.stringify(v,null,2)),t===`key`&&(s.key_sha256=await e.generateKey()),t===`queue`&&o.value>=3&&(s.pull=!0),t===`service`&&(s.dispositions=f(`new.dispositions`).split(`, `)),t===`agent`){let t=await y(e,`queue`)
;return{...s,roles:[`agent`],capacity:3,...t&&{queues:[t]}}}return s}
function C({section:a,preset:o,onClose:c}){let u=h()
,v=n(o?.title??``)
,y=n(``)
,{busy:x,error:C,run:w}=r(d)
,T=_(a,v.value)
,E=T!==``||v.value.trim()!==``&&m(a)[`x-order`]?.includes(`title`)
,D=async()=>{let e=v.value.trim()
,t=_(a,e)
,n=await(t?l({section:a,name:t}):b(u,a,_(a,a)))
,r={section:a,name:n.name}
;if(n.base||u.find(r)){y.value=r.name;
return}let i=await o?.values()
;u.put(n,{...await S(u,a,r.name,e,i),...i}),g(r)
}
;return e(i,{title:f(`new.title`,{kind:p(a)}),action:f(`new.continue`),disabled:!E||x.value,error:C.value,onSubmit:()=>void w(D),onClose:c,children:[e(t,{label:f(a===`agent`?`new.signInName`:`list.name`),autocomplete:`off`,value:v.value,error:T&&y.value===T?f(`new.taken`,{name:T}):void 0,onInput:({currentTarget:e})=>v.value=e.value}),v.value.trim()&&!E&&e(`p`,{class:`soft`,children:f(`new.rule`)}),T&&(s.value||a===`agent`)&&e(`p`,{class:`soft`,children:f(`new.storedAs`,{name:T})})]})}
export{b as i,S as n,x as r,C as t};