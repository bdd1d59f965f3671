import{Br as e,ft as t,it as p,yn as r,yt as i}from"./shared.js";import{C,L as o,O,S,V as l,W as u,a,k as f,n,ut as m}from"./words.js";import{a as h,n as g}from"./Link.js";import{t as _}from"./name.js";var v=5
,y={type:`object`,properties:{order:{type:`string`}},required:[`order`]}
;async function b(e,t){let{entries:p}=await f(t,{limit:2})
,r=new Set([...p,...e.entries.peek().filter(e=>e.section===t)].map(({name:e})=>e))
;return r.size===1?[...r][0]:void 0}
async function x(e,t,p){for(let r=1
;;r+=1){let i=r===1?``:`-${r}`
,o=await C({section:t,name:p.slice(0,64-i.length)+i})
;if(!o.base&&!e.find(o))return o}}
var c=()=>({zone:Intl.DateTimeFormat().resolvedOptions().timeZone,open:[`mon-fri 09:00-17:00`]})
;async function d(e,t,p,r,i){let C={}
;for(let{name:o,schema:a,required:f}
of u(S(t),i)){[`title`,`nick`].includes(o)&&(f||r!==p)&&(C[o]=r);
let t=a[`x-new-value`]
;t!==void 0&&(a[`x-level`]??0)<=O.value&&(C[o]=t);
let i=f&&l(a)[`x-section`]
,S=i&&await b(e,i)
;S&&(C[o]=a[`x-kind`]===`list`?[S]:S)
}if(t===`hours`)return c();if(t===`action`&&(C.parameters=JSON.stringify(y,null,2)),t===`key`&&(C.key_sha256=await e.generateKey()),t===`queue`&&(C.pull=!0),t===`queue`&&O.value>=7&&(C.assign_up_to=v),t===`service`&&(C.dispositions=m(`new.dispositions`).split(`, `)),t===`agent`){let t=await b(e,`queue`)
;return{...C,roles:[`agent`],capacity:3,...t&&{queues:[t]}}}return C}
function w({section:O,preset:l,onClose:u,children:f}){let v=h()
,y=e(l?.title??``)
,b=e(``)
,{busy:c,error:w,run:T}=p(a)
,E=_(O,y.value)
,D=E!==``||y.value.trim()!==``&&S(O)[`x-order`]?.includes(`title`)
,s=async()=>{let e=y.value.trim()
,t=_(O,e)
,p=await(t?C({section:O,name:t}):x(v,O,_(O,O)))
,r={section:O,name:p.name}
;if(p.base||v.find(r)){b.value=r.name;
return}let i=await l?.values()
;v.put(p,{...await d(v,O,r.name,e,i),...i}),g(r)
}
;return r(t,{title:m(`new.title`,{kind:n(O)}),action:m(`new.continue`),disabled:!D||c.value,error:w.value,onSubmit:()=>void T(s),onClose:u,children:[r(i,{label:m(O===`agent`?`new.signInName`:`list.name`),autocomplete:`off`,value:y.value,error:E&&b.value===E?m(`new.taken`,{name:E}):void 0,onInput:({currentTarget:e})=>y.value=e.value}),y.value.trim()&&!D&&r(`p`,{class:`soft`,children:m(`new.rule`)}),E&&(o.value||O===`agent`)&&r(`p`,{class:`soft`,children:m(`new.storedAs`,{name:E})}),f]})}
export{x as i,d as n,c as r,w as t};