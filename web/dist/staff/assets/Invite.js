import{Br as e,at as t,ft as p,it as d,ti as f,vt as u,yn as o,yt as s}from"./shared.js";import{D,T,a,r}from"./words.js";import{i,n,r as m,t as h}from"./LinkResult.js";var g=[`agent`,`supervisor`,`admin`]
,_=3
,v=`[A-Za-z0-9][\\w.'+#\\-]*@[A-Za-z0-9.\\-]+`
;function y({primary:t=!1,values:p}){let d=e(!1)
;return T.value?null:o(f,{children:[o(u,{small:t,primary:t,onClick:()=>d.value=!0,children:i(`invite.title`)}),d.value&&o(b,{values:p,onClose:()=>d.value=!1})]})}
function b({values:u,onClose:T}){let{busy:r,error:y,run:b}=d(a)
,C=e(null)
,w=e(``)
,l=t(()=>Promise.all([x(`unit`),x(`queue`)]),``)
,[E=[],c=[]]=l.data.value??[]
,O=async e=>{let t=t=>String(e.get(t)??``).trim()
,p=t(`email`).toLowerCase()
;if(w.peek()!==p){if((await D(`agent`,{q:p})).entries.some(e=>e.name===p)){y.value=i(`invite.exists`);
return}let d={units:[t(`unit`)||(E[0]?.value??``)],queues:e.getAll(`queue`).map(String)}
,f=g.slice(0,Number(t(`role`))+1)
;await n(p,{capacity:_,...d,...u,nick:t(`nick`),email:p,roles:f}),w.value=p
}C.value=await m(p)
}
;return o(p,{title:i(`invite.title`),action:C.value?void 0:i(`invite.send`),disabled:r.value||!l.data.value,error:y.value,onSubmit:e=>void b(()=>O(e)),onClose:T,children:C.value?o(h,{link:C.value}):o(f,{children:[o(s,{label:i(`invite.email`),name:`email`,type:`email`,pattern:v,maxLength:64,autocomplete:`off`,required:!0}),o(s,{label:i(`invite.nick`),hint:i(`invite.nickHint`),name:`nick`,maxLength:64,autocomplete:`off`,required:!0}),o(s,{label:i(`invite.role`),name:`role`,choices:g.map((e,t)=>({value:String(t),label:i(`role.${e}`)}))}),!u?.queues&&o(S,{units:E,queues:c})]})},!C.value)}
async function x(e){let{entries:t}=await D(e,{limit:200})
;return t.map(t=>{let p=t.values
;return{value:t.name,label:r({section:e,name:t.name,values:p}),unit:p.unit}})}
function S({units:t,queues:p}){let d=e(``)
,u=p.filter(({unit:e})=>e===(d.value||t[0]?.value))
;return o(f,{children:[t.length>1&&o(s,{label:i(`invite.unit`),name:`unit`,choices:t,onChange:({currentTarget:e})=>d.value=e.value}),u.length>0&&o(`fieldset`,{class:`options`,children:[o(`legend`,{children:i(`invite.queues`)}),o(`div`,{class:`scrolls`,children:u.map(({value:e,label:t})=>o(`label`,{class:`option`,children:[o(`input`,{type:`checkbox`,name:`queue`,value:e,defaultChecked:u.length===1}),o(`span`,{dir:`auto`,children:t})]},e))})]})]})}
export{y as t};