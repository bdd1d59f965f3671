import{Ct as e,Vr as t,_t as n,dt as r,ni as i,ut as a,wn as o,wt as s}from"./shared.js";import{D as c,O as l,T as u,a as d,r as f}from"./words.js";import{i as p,n as m,r as h,t as g}from"./LinkResult.js";var _=[`agent`,`supervisor`,`admin`]
,v=3
,y=`[A-Za-z0-9][\\w.'+#\\-]*@[A-Za-z0-9.\\-]+`
;function b({primary:n=!1,values:r}){let a=t(!1)
;return u.value||c.value<4?null:o(i,{children:[o(e,{small:n,primary:n,onClick:()=>a.value=!0,children:p(`invite.title`)}),a.value&&o(x,{values:r,onClose:()=>a.value=!1})]})}
function x({values:e,onClose:c}){let{busy:u,error:f,run:b}=a(d)
,x=t(null)
,w=t(``)
,T=r(()=>Promise.all([S(`unit`),S(`queue`)]),``)
,[E=[],D=[]]=T.data.value??[]
,O=async t=>{let n=e=>String(t.get(e)??``).trim()
,r=n(`email`).toLowerCase()
;if(w.peek()!==r){if((await l(`agent`,{q:r})).entries.some(e=>e.name===r)){f.value=p(`invite.exists`);
return}let i={units:[n(`unit`)||(E[0]?.value??``)],queues:t.getAll(`queue`).map(String)}
,a=_.slice(0,Number(n(`role`))+1)
;await m(r,{capacity:v,...i,...e,nick:n(`nick`),email:r,roles:a}),w.value=r
}x.value=await h(r)
}
;return o(n,{title:p(`invite.title`),action:x.value?void 0:p(`invite.send`),disabled:u.value||!T.data.value,error:f.value,onSubmit:e=>void b(()=>O(e)),onClose:c,children:x.value?o(g,{link:x.value}):o(i,{children:[o(s,{label:p(`invite.email`),name:`email`,type:`email`,pattern:y,maxLength:64,autocomplete:`off`,required:!0}),o(s,{label:p(`invite.nick`),hint:p(`invite.nickHint`),name:`nick`,maxLength:64,autocomplete:`off`,required:!0}),o(s,{label:p(`invite.role`),name:`role`,choices:_.map((e,t)=>({value:String(t),label:p(`role.${e}`)}))}),!e?.queues&&o(C,{units:E,queues:D})]})},!x.value)}
async function S(e){let{entries:t}=await l(e,{limit:200})
;return t.map(t=>{let n=t.values
;return{value:t.name,label:f({section:e,name:t.name,values:n}),unit:n.unit}})}
function C({units:e,queues:n}){let r=t(``)
,a=n.filter(({unit:t})=>t===(r.value||e[0]?.value))
;return o(i,{children:[e.length>1&&o(s,{label:p(`invite.unit`),name:`unit`,choices:e,onChange:({currentTarget:e})=>r.value=e.value}),a.length>0&&o(`fieldset`,{class:`options`,children:[o(`legend`,{children:p(`invite.queues`)}),o(`div`,{class:`scrolls`,children:a.map(({value:e,label:t})=>o(`label`,{class:`option`,children:[o(`input`,{type:`checkbox`,name:`queue`,value:e,defaultChecked:a.length===1}),o(`span`,{dir:`auto`,children:t})]},e))})]})]})}
export{b as t};