import{En as e,Et as t,Jn as n,Nn as r,Nr as i,Rn as a,Tt as o,Un as s,Yn as c,Yr as l,g as u,gr as d,ni as f,ui as p,yt as m}from"./shared.js";import{D as h,O as g,k as _,q as v}from"./work.js";function y({one:y,onClose:b}){let x=f(()=>d.now(),[])
,S=f(()=>y.lastShown,[])
,C=(s(y.facts.peek().service)?.park_for_s??0)*1e3
,w=l(_(x+C))
,T=y.draft(`park`)
,E=l(``)
,D=r.value?.agents.filter(({workbin:e})=>a.value&&e).map(({agent:e})=>`agent:${e}`)??[]
,O=[...new Set([...c.value.map(({workbin:e})=>e),...D])].map(e=>({value:e,label:n(e)}))
,k=E.value||O[0]?.value||``
,A=O.length>1&&!y.facts.value.inbox
;return e(m,{title:v(`park.long`),action:v(`park.go`),onSubmit:e=>{let[t,n]=[String(e.get(`workbin`)??``),T.value.trim()]
;y.park({after:S,due:new Date(w.value).toISOString(),on_due:e.get(`on_due`),...t?{workbin:t}:{},...n?{note:n}:{}}),b()
},onClose:b,children:[e(t,{label:v(`park.due`),type:`datetime-local`,required:!0,min:_(x+6e4),max:_(x+h),value:w.value,onInput:({currentTarget:e})=>w.value=e.value}),e(`div`,{class:`row presets`,children:g(x).map((t,n)=>e(o,{small:!0,onClick:()=>w.value=_(t),children:i(t,x)},n))}),A&&!a.value&&e(t,{label:v(`park.workbin`),name:`workbin`,choices:O}),A&&a.value&&e(p,{children:[e(`input`,{type:`hidden`,name:`workbin`,value:k}),e(u,{label:v(`park.workbin`),choices:O,chosen:n(k),onChange:e=>E.value=e})]}),e(t,{label:v(`park.onDue`),name:`on_due`,choices:[{value:`route`,label:v(`park.route`)},{value:`close`,label:v(`park.close`)}]}),e(t,{label:v(`park.note`),lines:2,value:T.value,onInput:({currentTarget:e})=>T.value=e.value})]})}
export{y as ParkDialog};