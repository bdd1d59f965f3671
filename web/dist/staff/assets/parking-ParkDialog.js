import{Dr as e,En as t,Et as n,Jn as r,Nn as i,Rn as a,Tt as o,Un as s,Ur as c,Xr as l,Yn as u,g as d,ii as f,ur as p,yt as m}from"./shared.js";import{f as h,k as g,m as _,p as v}from"./work.js";function y({one:y,onClose:b}){let x=l(()=>p.now(),[])
,S=l(()=>y.lastShown,[])
,C=(s(y.facts.peek().service)?.park_for_s??0)*1e3
,w=c(_(x+C))
,T=y.draft(`park`)
,E=c(``)
,D=i.value?.agents.filter(({workbin:e})=>a.value&&e).map(({agent:e})=>`agent:${e}`)??[]
,O=[...new Set([...u.value.map(({workbin:e})=>e),...D])].map(e=>({value:e,label:r(e)}))
,k=E.value||O[0]?.value||``
,A=O.length>1&&!y.facts.value.inbox
;return t(m,{title:g(`park.long`),action:g(`park.go`),onSubmit:e=>{let[t,n]=[String(e.get(`workbin`)??``),T.value.trim()]
;y.park({after:S,due:new Date(w.value).toISOString(),on_due:e.get(`on_due`),...t?{workbin:t}:{},...n?{note:n}:{}}),b()
},onClose:b,children:[t(n,{label:g(`park.due`),type:`datetime-local`,required:!0,min:_(x+6e4),max:_(x+h),value:w.value,onInput:({currentTarget:e})=>w.value=e.value}),t(`div`,{class:`row presets`,children:v(x).map((n,r)=>t(o,{small:!0,onClick:()=>w.value=_(n),children:e(n,x)},r))}),A&&!a.value&&t(n,{label:g(`park.workbin`),name:`workbin`,choices:O}),A&&a.value&&t(f,{children:[t(`input`,{type:`hidden`,name:`workbin`,value:k}),t(d,{label:g(`park.workbin`),choices:O,chosen:r(k),onChange:e=>E.value=e})]}),t(n,{label:g(`park.onDue`),name:`on_due`,choices:[{value:`route`,label:g(`park.route`)},{value:`close`,label:g(`park.close`)}]}),t(n,{label:g(`park.note`),lines:2,value:T.value,onInput:({currentTarget:e})=>T.value=e.value})]})}
export{y as ParkDialog};