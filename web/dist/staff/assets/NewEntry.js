import{En as e,Et as t,Xr as n,ft as r,yt as i}from"./shared.js";import{D as a,L as o,O as s,S as c,V as l,W as u,a as d,n as f,ut as p,x as m}from"./words.js";import{a as h,n as g}from"./Link.js";import{t as _}from"./name.js";var v={type:`object`,properties:{order:{type:`string`}},required:[`order`]}
;async function y(e,t){let{entries:n}=await s(t,{limit:2})
,r=new Set([...n,...e.entries.peek().filter(e=>e.section===t)].map(({name:e})=>e))
;return r.size===1?[...r][0]:void 0}
async function b(e,t,n){for(let r=1
;;r+=1){let i=r===1?``:`-${r}`
,a=await c({section:t,name:n.slice(0,64-i.length)+i})
;if(!a.base&&!e.find(a))return a}}
var x=()=>({zone:Intl.DateTimeFormat().resolvedOptions().timeZone,open:[`mon-fri 09:00-17:00`]})
;async function S(e,t,n,r,i){let o={}
;for(let{name:s,schema:c,required:d}
of u(m(t),i)){[`title`,`nick`].includes(s)&&(d||r!==n)&&(o[s]=r);
let t=c[`x-new-value`]
;t!==void 0&&(c[`x-level`]??0)<=a.value&&(o[s]=t);
let i=d&&l(c)[`x-section`]
,u=i&&await y(e,i)
;u&&(o[s]=c[`x-kind`]===`list`?[u]:u)
}if(t===`hours`)return x();if(t===`action`&&(o.parameters=JSON.stringify(v,null,2)),t===`key`&&(o.key_sha256=await e.generateKey()),t===`queue`&&a.value>=3&&(o.pull=!0),t===`service`&&(o.dispositions=p(`new.dispositions`).split(`, `)),t===`agent`){let t=await y(e,`queue`)
;return{...o,roles:[`agent`],capacity:3,...t&&{queues:[t]}}}return o}
function C({section:a,preset:s,onClose:l}){let u=h()
,v=n(s?.title??``)
,y=n(``)
,{busy:x,error:C,run:w}=r(d)
,T=_(a,v.value)
,E=T!==``||v.value.trim()!==``&&m(a)[`x-order`]?.includes(`title`)
,D=async()=>{let e=v.value.trim()
,t=_(a,e)
,n=await(t?c({section:a,name:t}):b(u,a,_(a,a)))
,r={section:a,name:n.name}
;if(n.base||u.find(r)){y.value=r.name;
return}let i=await s?.values()
;u.put(n,{...await S(u,a,r.name,e,i),...i}),g(r)
}
;return e(i,{title:p(`new.title`,{kind:f(a)}),action:p(`new.continue`),disabled:!E||x.value,error:C.value,onSubmit:()=>void w(D),onClose:l,children:[e(t,{label:p(a===`agent`?`new.signInName`:`list.name`),autocomplete:`off`,value:v.value,error:T&&y.value===T?p(`new.taken`,{name:T}):void 0,onInput:({currentTarget:e})=>v.value=e.value}),v.value.trim()&&!E&&e(`p`,{class:`soft`,children:p(`new.rule`)}),T&&(o.value||a===`agent`)&&e(`p`,{class:`soft`,children:p(`new.storedAs`,{name:T})})]})}
export{b as i,S as n,x as r,C as t};