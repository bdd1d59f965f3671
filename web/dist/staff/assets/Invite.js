import{En as e,Et as t,Tt as n,Xr as r,di as i,ft as a,pt as o,yt as s}from"./shared.js";import{D as c,O as l,T as u,a as d,r as f}from"./words.js";import{i as p,n as m,r as h,t as g}from"./LinkResult.js";var _=[`agent`,`supervisor`,`admin`]
,v=3
,y=`[A-Za-z0-9][\\w.'+#\\-]*@[A-Za-z0-9.\\-]+`
;function b({primary:t=!1,values:a}){let o=r(!1)
;return u.value||c.value<4?null:e(i,{children:[e(n,{small:t,primary:t,onClick:()=>o.value=!0,children:p(`invite.title`)}),o.value&&e(x,{values:a,onClose:()=>o.value=!1})]})}
function x({values:n,onClose:c}){let{busy:u,error:f,run:b}=a(d)
,x=r(null)
,w=r(``)
,T=o(()=>Promise.all([S(`unit`),S(`queue`)]),``)
,[E=[],D=[]]=T.data.value??[]
,O=async e=>{let t=t=>String(e.get(t)??``).trim()
,r=t(`email`).toLowerCase()
;if(w.peek()!==r){if((await l(`agent`,{q:r})).entries.some(e=>e.name===r)){f.value=p(`invite.exists`);
return}let i={units:[t(`unit`)||(E[0]?.value??``)],queues:e.getAll(`queue`).map(String)}
,a=_.slice(0,Number(t(`role`))+1)
;await m(r,{capacity:v,...i,...n,nick:t(`nick`),email:r,roles:a}),w.value=r
}x.value=await h(r)
}
;return e(s,{title:p(`invite.title`),action:x.value?void 0:p(`invite.send`),disabled:u.value||!T.data.value,error:f.value,onSubmit:e=>void b(()=>O(e)),onClose:c,children:x.value?e(g,{link:x.value}):e(i,{children:[e(t,{label:p(`invite.email`),name:`email`,type:`email`,pattern:y,maxLength:64,autocomplete:`off`,required:!0}),e(t,{label:p(`invite.nick`),hint:p(`invite.nickHint`),name:`nick`,maxLength:64,autocomplete:`off`,required:!0}),e(t,{label:p(`invite.role`),name:`role`,choices:_.map((e,t)=>({value:String(t),label:p(`role.${e}`)}))}),!n?.queues&&e(C,{units:E,queues:D})]})},!x.value)}
async function S(e){let{entries:t}=await l(e,{limit:200})
;return t.map(t=>{let n=t.values
;return{value:t.name,label:f({section:e,name:t.name,values:n}),unit:n.unit}})}
function C({units:n,queues:a}){let o=r(``)
,s=a.filter(({unit:e})=>e===(o.value||n[0]?.value))
;return e(i,{children:[n.length>1&&e(t,{label:p(`invite.unit`),name:`unit`,choices:n,onChange:({currentTarget:e})=>o.value=e.value}),s.length>0&&e(`fieldset`,{class:`options`,children:[e(`legend`,{children:p(`invite.queues`)}),e(`div`,{class:`scrolls`,children:s.map(({value:t,label:n})=>e(`label`,{class:`option`,children:[e(`input`,{type:`checkbox`,name:`queue`,value:t,defaultChecked:s.length===1}),e(`span`,{dir:`auto`,children:n})]},t))})]})]})}
export{b as t};