import{Mr as e,_t as t,gn as n,gt as r,it as i,qr as a,rt as o,ut as s}from"./shared.js";import{D as c,O as l,T as u,a as d,r as f}from"./words.js";import{i as p,n as m,r as h,t as g}from"./LinkResult.js";var _=[`agent`,`supervisor`,`admin`]
,v=3
,y=`[A-Za-z0-9][\\w.'+#\\-]*@[A-Za-z0-9.\\-]+`
;function b({primary:t=!1,values:i}){let o=e(!1)
;return u.value||c.value<4?null:n(a,{children:[n(r,{small:t,primary:t,onClick:()=>o.value=!0,children:p(`invite.title`)}),o.value&&n(x,{values:i,onClose:()=>o.value=!1})]})}
function x({values:r,onClose:c}){let{busy:u,error:f,run:b}=o(d)
,x=e(null)
,w=e(``)
,T=i(()=>Promise.all([S(`unit`),S(`queue`)]),``)
,[E=[],D=[]]=T.data.value??[]
,O=async e=>{let t=t=>String(e.get(t)??``).trim()
,n=t(`email`).toLowerCase()
;if(w.peek()!==n){if((await l(`agent`,{q:n})).entries.some(e=>e.name===n)){f.value=p(`invite.exists`);
return}let i={units:[t(`unit`)||(E[0]?.value??``)],queues:e.getAll(`queue`).map(String)}
,a=_.slice(0,Number(t(`role`))+1)
;await m(n,{capacity:v,...i,...r,nick:t(`nick`),email:n,roles:a}),w.value=n
}x.value=await h(n)
}
;return n(s,{title:p(`invite.title`),action:x.value?void 0:p(`invite.send`),disabled:u.value||!T.data.value,error:f.value,onSubmit:e=>void b(()=>O(e)),onClose:c,children:x.value?n(g,{link:x.value}):n(a,{children:[n(t,{label:p(`invite.email`),name:`email`,type:`email`,pattern:y,maxLength:64,autocomplete:`off`,required:!0}),n(t,{label:p(`invite.nick`),hint:p(`invite.nickHint`),name:`nick`,maxLength:64,autocomplete:`off`,required:!0}),n(t,{label:p(`invite.role`),name:`role`,choices:_.map((e,t)=>({value:String(t),label:p(`role.${e}`)}))}),!r?.queues&&n(C,{units:E,queues:D})]})},!x.value)}
async function S(e){let{entries:t}=await l(e,{limit:200})
;return t.map(t=>{let n=t.values
;return{value:t.name,label:f({section:e,name:t.name,values:n}),unit:n.unit}})}
function C({units:r,queues:i}){let o=e(``)
,s=i.filter(({unit:e})=>e===(o.value||r[0]?.value))
;return n(a,{children:[r.length>1&&n(t,{label:p(`invite.unit`),name:`unit`,choices:r,onChange:({currentTarget:e})=>o.value=e.value}),s.length>0&&n(`fieldset`,{class:`options`,children:[n(`legend`,{children:p(`invite.queues`)}),n(`div`,{class:`scrolls`,children:s.map(({value:e,label:t})=>n(`label`,{class:`option`,children:[n(`input`,{type:`checkbox`,name:`queue`,value:e,defaultChecked:s.length===1}),n(`span`,{dir:`auto`,children:t})]},e))})]})]})}
export{b as t};