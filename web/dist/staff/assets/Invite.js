import{En as e,Et as t,Tt as p,ci as d,ft as f,pt as l,qr as o,yt as s}from"./shared.js";import{E,a,k as u,r}from"./words.js";import{i,n,r as m,t as h}from"./LinkResult.js";var g=[`agent`,`supervisor`,`admin`]
,_=3
,v=`[A-Za-z0-9][\\w.'+#\\-]*@[A-Za-z0-9.\\-]+`
;function y({primary:t=!1,values:f}){let l=o(!1)
;return E.value?null:e(d,{children:[e(p,{small:t,primary:t,onClick:()=>l.value=!0,children:i(`invite.title`)}),l.value&&e(b,{values:f,onClose:()=>l.value=!1})]})}
function b({values:p,onClose:E}){let{busy:r,error:y,run:b}=f(a)
,C=o(null)
,w=o(``)
,T=l(()=>Promise.all([x(`unit`),x(`queue`)]),``)
,[c=[],D=[]]=T.data.value??[]
,O=async e=>{let t=t=>String(e.get(t)??``).trim()
,d=t(`email`).toLowerCase()
;if(w.peek()!==d){if((await u(`agent`,{q:d})).entries.some(e=>e.name===d)){y.value=i(`invite.exists`);
return}let f={units:[t(`unit`)||(c[0]?.value??``)],queues:e.getAll(`queue`).map(String)}
,l=g.slice(0,Number(t(`role`))+1)
;await n(d,{capacity:_,...f,...p,nick:t(`nick`),email:d,roles:l}),w.value=d
}C.value=await m(d)
}
;return e(s,{title:i(`invite.title`),action:C.value?void 0:i(`invite.send`),disabled:r.value||!T.data.value,error:y.value,onSubmit:e=>void b(()=>O(e)),onClose:E,children:C.value?e(h,{link:C.value}):e(d,{children:[e(t,{label:i(`invite.email`),name:`email`,type:`email`,pattern:v,maxLength:64,autocomplete:`off`,required:!0}),e(t,{label:i(`invite.nick`),hint:i(`invite.nickHint`),name:`nick`,maxLength:64,autocomplete:`off`,required:!0}),e(t,{label:i(`invite.role`),name:`role`,choices:g.map((e,t)=>({value:String(t),label:i(`role.${e}`)}))}),!p?.queues&&e(S,{units:c,queues:D})]})},!C.value)}
async function x(e){let{entries:t}=await u(e,{limit:200})
;return t.map(t=>{let p=t.values
;return{value:t.name,label:r({section:e,name:t.name,values:p}),unit:p.unit}})}
function S({units:p,queues:f}){let l=o(``)
,s=f.filter(({unit:e})=>e===(l.value||p[0]?.value))
;return e(d,{children:[p.length>1&&e(t,{label:i(`invite.unit`),name:`unit`,choices:p,onChange:({currentTarget:e})=>l.value=e.value}),s.length>0&&e(`fieldset`,{class:`options`,children:[e(`legend`,{children:i(`invite.queues`)}),e(`div`,{class:`scrolls`,children:s.map(({value:t,label:p})=>e(`label`,{class:`option`,children:[e(`input`,{type:`checkbox`,name:`queue`,value:t,defaultChecked:s.length===1}),e(`span`,{dir:`auto`,children:p})]},t))})]})]})}
export{y as t};