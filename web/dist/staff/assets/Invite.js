import{Lr as e,Sr as t,X as n,Z as r,ln as i,lt as a,rt as o,ut as s}from"./shared.js";import{D as c,O as l,T as u,a as d,r as f}from"./words.js";import{i as p,n as m,r as h,t as g}from"./LinkResult.js";var _=[`agent`,`supervisor`,`admin`]
,v=3
,y=`[A-Za-z0-9][\\w.'+#\\-]*@[A-Za-z0-9.\\-]+`
;function b({primary:n=!1,values:r}){let o=t(!1)
;return u.value||c.value<4?null:i(e,{children:[i(a,{small:n,primary:n,onClick:()=>o.value=!0,children:p(`invite.title`)}),o.value&&i(x,{values:r,onClose:()=>o.value=!1})]})}
function x({values:a,onClose:c}){let{busy:u,error:f,run:b}=n(d)
,x=t(null)
,w=t(``)
,T=r(()=>Promise.all([S(`unit`),S(`queue`)]),``)
,[E=[],D=[]]=T.data.value??[]
,O=async e=>{let t=t=>String(e.get(t)??``).trim()
,n=t(`email`).toLowerCase()
;if(w.peek()!==n){if((await l(`agent`,{q:n})).entries.some(e=>e.name===n)){f.value=p(`invite.exists`);
return}let r={units:[t(`unit`)||(E[0]?.value??``)],queues:e.getAll(`queue`).map(String)}
,i=_.slice(0,Number(t(`role`))+1)
;await m(n,{capacity:v,...r,...a,nick:t(`nick`),email:n,roles:i}),w.value=n
}x.value=await h(n)
}
;return i(o,{title:p(`invite.title`),action:x.value?void 0:p(`invite.send`),disabled:u.value||!T.data.value,error:f.value,onSubmit:e=>void b(()=>O(e)),onClose:c,children:x.value?i(g,{link:x.value}):i(e,{children:[i(s,{label:p(`invite.email`),name:`email`,type:`email`,pattern:y,maxLength:64,autocomplete:`off`,required:!0}),i(s,{label:p(`invite.nick`),hint:p(`invite.nickHint`),name:`nick`,maxLength:64,autocomplete:`off`,required:!0}),i(s,{label:p(`invite.role`),name:`role`,choices:_.map((e,t)=>({value:String(t),label:p(`role.${e}`)}))}),!a?.queues&&i(C,{units:E,queues:D})]})},!x.value)}
async function S(e){let{entries:t}=await l(e,{limit:200})
;return t.map(t=>{let n=t.values
;return{value:t.name,label:f({section:e,name:t.name,values:n}),unit:n.unit}})}
function C({units:n,queues:r}){let a=t(``)
,o=r.filter(({unit:e})=>e===(a.value||n[0]?.value))
;return i(e,{children:[n.length>1&&i(s,{label:p(`invite.unit`),name:`unit`,choices:n,onChange:({currentTarget:e})=>a.value=e.value}),o.length>0&&i(`fieldset`,{class:`options`,children:[i(`legend`,{children:p(`invite.queues`)}),i(`div`,{class:`scrolls`,children:o.map(({value:e,label:t})=>i(`label`,{class:`option`,children:[i(`input`,{type:`checkbox`,name:`queue`,value:e,defaultChecked:o.length===1}),i(`span`,{dir:`auto`,children:t})]},e))})]})]})}
export{b as t};