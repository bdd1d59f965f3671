import{Br as e,ft as t,it as p,yn as r,yt as i}from"./shared.js";import{C,D,F as s,L as c,S,V as u,W as d,a,n,ut as m}from"./words.js";import{a as h,n as g}from"./Link.js";import{t as _}from"./name.js";var v=5
,y={type:`object`,properties:{order:{type:`string`}},required:[`order`]}
;async function b(e,t){let{entries:p}=await D(t,{limit:2})
,r=new Set([...p,...e.entries.peek().filter(e=>e.section===t)].map(({name:e})=>e))
;return r.size===1?[...r][0]:void 0}
async function x(e,t,p){for(let r=1
;;r+=1){let i=r===1?``:`-${r}`
,D=await C({section:t,name:p.slice(0,64-i.length)+i})
;if(!D.base&&!e.find(D))return D}}
var l=()=>({zone:Intl.DateTimeFormat().resolvedOptions().timeZone,open:[`mon-fri 09:00-17:00`]})
;async function f(e,t,p,r,i){let C={}
;for(let{name:D,schema:c,required:a}
of d(S(t),i)){[`title`,`nick`].includes(D)&&(a||r!==p)&&(C[D]=r);
let t=c[`x-new-value`]
;t!==void 0&&(c[`x-level`]??0)<=s.value&&(C[D]=t);
let i=a&&u(c)[`x-section`]
,S=i&&await b(e,i)
;S&&(C[D]=c[`x-kind`]===`list`?[S]:S)
}if(t===`hours`)return l();if(t===`action`&&(C.parameters=JSON.stringify(y,null,2)),t===`key`&&(C.key_sha256=await e.generateKey()),t===`queue`&&(C.pull=!0),t===`queue`&&s.value>=7&&(C.assign_up_to=v),t===`service`&&(C.dispositions=m(`new.dispositions`).split(`, `)),t===`agent`){let t=await b(e,`queue`)
;return{...C,roles:[`agent`],capacity:3,...t&&{queues:[t]}}}return C}
function w({section:D,preset:s,onClose:u,children:d}){let v=h()
,y=e(s?.title??``)
,b=e(``)
,{busy:l,error:w,run:T}=p(a)
,E=_(D,y.value)
,o=E!==``||y.value.trim()!==``&&S(D)[`x-order`]?.includes(`title`)
,O=async()=>{let e=y.value.trim()
,t=_(D,e)
,p=await(t?C({section:D,name:t}):x(v,D,_(D,D)))
,r={section:D,name:p.name}
;if(p.base||v.find(r)){b.value=r.name;
return}let i=await s?.values()
;v.put(p,{...await f(v,D,r.name,e,i),...i}),g(r)
}
;return r(t,{title:m(`new.title`,{kind:n(D)}),action:m(`new.continue`),disabled:!o||l.value,error:w.value,onSubmit:()=>void T(O),onClose:u,children:[r(i,{label:m(D===`agent`?`new.signInName`:`list.name`),autocomplete:`off`,value:y.value,error:E&&b.value===E?m(`new.taken`,{name:E}):void 0,onInput:({currentTarget:e})=>y.value=e.value}),y.value.trim()&&!o&&r(`p`,{class:`soft`,children:m(`new.rule`)}),E&&(c.value||D===`agent`)&&r(`p`,{class:`soft`,children:m(`new.storedAs`,{name:E})}),d]})}
export{x as i,f as n,l as r,w as t};