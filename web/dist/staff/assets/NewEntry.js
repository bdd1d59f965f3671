import{En as e,Et as t,ft as n,qr as r,yt as i}from"./shared.js";import{C as a,L as o,O as s,S as c,V as l,W as u,a as d,k as f,n as p,ut as m}from"./words.js";import{a as h,n as g}from"./Link.js";import{t as _}from"./name.js";var v={type:`object`,properties:{order:{type:`string`}},required:[`order`]}
;async function y(e,t){let{entries:n}=await f(t,{limit:2})
,r=new Set([...n,...e.entries.peek().filter(e=>e.section===t)].map(({name:e})=>e))
;return r.size===1?[...r][0]:void 0}
async function b(e,t,n){for(let r=1
;;r+=1){let i=r===1?``:`-${r}`
,o=await a({section:t,name:n.slice(0,64-i.length)+i})
;if(!o.base&&!e.find(o))return o}}
var x=()=>({zone:Intl.DateTimeFormat().resolvedOptions().timeZone,open:[`mon-fri 09:00-17:00`]})
;async function S(e,t,n,r,i){let a={}
;for(let{name:o,schema:d,required:f}
of u(c(t),i)){[`title`,`nick`].includes(o)&&(f||r!==n)&&(a[o]=r);
let t=d[`x-new-value`]
;t!==void 0&&(d[`x-level`]??0)<=s.value&&(a[o]=t);
let i=f&&l(d)[`x-section`]
,c=i&&await y(e,i)
;c&&(a[o]=d[`x-kind`]===`list`?[c]:c)
}if(t===`hours`)return x();if(t===`action`&&(a.parameters=JSON.stringify(v,null,2)),t===`key`&&(a.key_sha256=await e.generateKey()),t===`queue`&&(a.pull=!0),t===`service`&&(a.dispositions=m(`new.dispositions`).split(`, `)),t===`agent`){let t=await y(e,`queue`)
;return{...a,roles:[`agent`],capacity:3,...t&&{queues:[t]}}}return a}
function C({section:s,preset:l,onClose:u}){let f=h()
,v=r(l?.title??``)
,y=r(``)
,{busy:x,error:C,run:w}=n(d)
,T=_(s,v.value)
,E=T!==``||v.value.trim()!==``&&c(s)[`x-order`]?.includes(`title`)
,D=async()=>{let e=v.value.trim()
,t=_(s,e)
,n=await(t?a({section:s,name:t}):b(f,s,_(s,s)))
,r={section:s,name:n.name}
;if(n.base||f.find(r)){y.value=r.name;
return}let i=await l?.values()
;f.put(n,{...await S(f,s,r.name,e,i),...i}),g(r)
}
;return e(i,{title:m(`new.title`,{kind:p(s)}),action:m(`new.continue`),disabled:!E||x.value,error:C.value,onSubmit:()=>void w(D),onClose:u,children:[e(t,{label:m(s===`agent`?`new.signInName`:`list.name`),autocomplete:`off`,value:v.value,error:T&&y.value===T?m(`new.taken`,{name:T}):void 0,onInput:({currentTarget:e})=>v.value=e.value}),v.value.trim()&&!E&&e(`p`,{class:`soft`,children:m(`new.rule`)}),T&&(o.value||s===`agent`)&&e(`p`,{class:`soft`,children:m(`new.storedAs`,{name:T})})]})}
export{b as i,S as n,x as r,C as t};