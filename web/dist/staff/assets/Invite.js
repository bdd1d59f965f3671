import{Et as e,Tn as t,Tt as n,Vr as r,ft as i,ni as a,pt as o,yt as s}from"./shared.js";import{D as c,O as l,T as u,a as d,r as f}from"./words.js";import{i as p,n as m,r as h,t as g}from"./LinkResult.js";var _=[`agent`,`supervisor`,`admin`]
,v=3
,y=`[A-Za-z0-9][\\w.'+#\\-]*@[A-Za-z0-9.\\-]+`
;function b({primary:e=!1,values:i}){let o=r(!1)
;return u.value||c.value<4?null:t(a,{children:[t(n,{small:e,primary:e,onClick:()=>o.value=!0,children:p(`invite.title`)}),o.value&&t(x,{values:i,onClose:()=>o.value=!1})]})}
function x({values:n,onClose:c}){let{busy:u,error:f,run:b}=i(d)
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
;return t(s,{title:p(`invite.title`),action:x.value?void 0:p(`invite.send`),disabled:u.value||!T.data.value,error:f.value,onSubmit:e=>void b(()=>O(e)),onClose:c,children:x.value?t(g,{link:x.value}):t(a,{children:[t(e,{label:p(`invite.email`),name:`email`,type:`email`,pattern:y,maxLength:64,autocomplete:`off`,required:!0}),t(e,{label:p(`invite.nick`),hint:p(`invite.nickHint`),name:`nick`,maxLength:64,autocomplete:`off`,required:!0}),t(e,{label:p(`invite.role`),name:`role`,choices:_.map((e,t)=>({value:String(t),label:p(`role.${e}`)}))}),!n?.queues&&t(C,{units:E,queues:D})]})},!x.value)}
async function S(e){let{entries:t}=await l(e,{limit:200})
;return t.map(t=>{let n=t.values
;return{value:t.name,label:f({section:e,name:t.name,values:n}),unit:n.unit}})}
function C({units:n,queues:i}){let o=r(``)
,s=i.filter(({unit:e})=>e===(o.value||n[0]?.value))
;return t(a,{children:[n.length>1&&t(e,{label:p(`invite.unit`),name:`unit`,choices:n,onChange:({currentTarget:e})=>o.value=e.value}),s.length>0&&t(`fieldset`,{class:`options`,children:[t(`legend`,{children:p(`invite.queues`)}),t(`div`,{class:`scrolls`,children:s.map(({value:e,label:n})=>t(`label`,{class:`option`,children:[t(`input`,{type:`checkbox`,name:`queue`,value:e,defaultChecked:s.length===1}),t(`span`,{dir:`auto`,children:n})]},e))})]})]})}
export{b as t};