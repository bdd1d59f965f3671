import{En as e,Et as t,Tt as n,ci as r,ft as i,pt as a,qr as o,yt as s}from"./shared.js";import{E as c,a as l,k as u,r as d}from"./words.js";import{i as f,n as p,r as m,t as h}from"./LinkResult.js";var g=[`agent`,`supervisor`,`admin`]
,_=3
,v=`[A-Za-z0-9][\\w.'+#\\-]*@[A-Za-z0-9.\\-]+`
;function y({primary:t=!1,values:i}){let a=o(!1)
;return c.value?null:e(r,{children:[e(n,{small:t,primary:t,onClick:()=>a.value=!0,children:f(`invite.title`)}),a.value&&e(b,{values:i,onClose:()=>a.value=!1})]})}
function b({values:n,onClose:c}){let{busy:d,error:y,run:b}=i(l)
,C=o(null)
,w=o(``)
,T=a(()=>Promise.all([x(`unit`),x(`queue`)]),``)
,[E=[],D=[]]=T.data.value??[]
,O=async e=>{let t=t=>String(e.get(t)??``).trim()
,r=t(`email`).toLowerCase()
;if(w.peek()!==r){if((await u(`agent`,{q:r})).entries.some(e=>e.name===r)){y.value=f(`invite.exists`);
return}let i={units:[t(`unit`)||(E[0]?.value??``)],queues:e.getAll(`queue`).map(String)}
,a=g.slice(0,Number(t(`role`))+1)
;await p(r,{capacity:_,...i,...n,nick:t(`nick`),email:r,roles:a}),w.value=r
}C.value=await m(r)
}
;return e(s,{title:f(`invite.title`),action:C.value?void 0:f(`invite.send`),disabled:d.value||!T.data.value,error:y.value,onSubmit:e=>void b(()=>O(e)),onClose:c,children:C.value?e(h,{link:C.value}):e(r,{children:[e(t,{label:f(`invite.email`),name:`email`,type:`email`,pattern:v,maxLength:64,autocomplete:`off`,required:!0}),e(t,{label:f(`invite.nick`),hint:f(`invite.nickHint`),name:`nick`,maxLength:64,autocomplete:`off`,required:!0}),e(t,{label:f(`invite.role`),name:`role`,choices:g.map((e,t)=>({value:String(t),label:f(`role.${e}`)}))}),!n?.queues&&e(S,{units:E,queues:D})]})},!C.value)}
async function x(e){let{entries:t}=await u(e,{limit:200})
;return t.map(t=>{let n=t.values
;return{value:t.name,label:d({section:e,name:t.name,values:n}),unit:n.unit}})}
function S({units:n,queues:i}){let a=o(``)
,s=i.filter(({unit:e})=>e===(a.value||n[0]?.value))
;return e(r,{children:[n.length>1&&e(t,{label:f(`invite.unit`),name:`unit`,choices:n,onChange:({currentTarget:e})=>a.value=e.value}),s.length>0&&e(`fieldset`,{class:`options`,children:[e(`legend`,{children:f(`invite.queues`)}),e(`div`,{class:`scrolls`,children:s.map(({value:t,label:n})=>e(`label`,{class:`option`,children:[e(`input`,{type:`checkbox`,name:`queue`,value:t,defaultChecked:s.length===1}),e(`span`,{dir:`auto`,children:n})]},t))})]})]})}
export{y as t};