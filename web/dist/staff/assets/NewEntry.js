import{En as e,Et as _,ft as p,qr as r,yt as i}from"./shared.js";import{C,L as o,O as s,S,V as l,W as u,a,k as f,n,ut as m}from"./words.js";import{a as h,n as g}from"./Link.js";import{t}from"./name.js";var v={type:`object`,properties:{order:{type:`string`}},required:[`order`]}
;async function y(e,_){let{entries:p}=await f(_,{limit:2})
,r=new Set([...p,...e.entries.peek().filter(e=>e.section===_)].map(({name:e})=>e))
;return r.size===1?[...r][0]:void 0}
async function b(e,_,p){for(let r=1
;;r+=1){let i=r===1?``:`-${r}`
,o=await C({section:_,name:p.slice(0,64-i.length)+i})
;if(!o.base&&!e.find(o))return o}}
var x=()=>({zone:Intl.DateTimeFormat().resolvedOptions().timeZone,open:[`mon-fri 09:00-17:00`]})
;async function c(e,_,p,r,i){let C={}
;for(let{name:o,schema:a,required:f}
of u(S(_),i)){[`title`,`nick`].includes(o)&&(f||r!==p)&&(C[o]=r);
let _=a[`x-new-value`]
;_!==void 0&&(a[`x-level`]??0)<=s.value&&(C[o]=_);
let i=f&&l(a)[`x-section`]
,S=i&&await y(e,i)
;S&&(C[o]=a[`x-kind`]===`list`?[S]:S)
}if(_===`hours`)return x();if(_===`action`&&(C.parameters=JSON.stringify(v,null,2)),_===`key`&&(C.key_sha256=await e.generateKey()),_===`queue`&&(C.pull=!0),_===`service`&&(C.dispositions=m(`new.dispositions`).split(`, `)),_===`agent`){let _=await y(e,`queue`)
;return{...C,roles:[`agent`],capacity:3,..._&&{queues:[_]}}}return C}
function d({section:s,preset:l,onClose:u}){let f=h()
,v=r(l?.title??``)
,y=r(``)
,{busy:x,error:d,run:w}=p(a)
,T=t(s,v.value)
,E=T!==``||v.value.trim()!==``&&S(s)[`x-order`]?.includes(`title`)
,D=async()=>{let e=v.value.trim()
,_=t(s,e)
,p=await(_?C({section:s,name:_}):b(f,s,t(s,s)))
,r={section:s,name:p.name}
;if(p.base||f.find(r)){y.value=r.name;
return}let i=await l?.values()
;f.put(p,{...await c(f,s,r.name,e,i),...i}),g(r)
}
;return e(i,{title:m(`new.title`,{kind:n(s)}),action:m(`new.continue`),disabled:!E||x.value,error:d.value,onSubmit:()=>void w(D),onClose:u,children:[e(_,{label:m(s===`agent`?`new.signInName`:`list.name`),autocomplete:`off`,value:v.value,error:T&&y.value===T?m(`new.taken`,{name:T}):void 0,onInput:({currentTarget:e})=>v.value=e.value}),v.value.trim()&&!E&&e(`p`,{class:`soft`,children:m(`new.rule`)}),T&&(o.value||s===`agent`)&&e(`p`,{class:`soft`,children:m(`new.storedAs`,{name:T})})]})}
export{b as i,c as n,x as r,d as t};