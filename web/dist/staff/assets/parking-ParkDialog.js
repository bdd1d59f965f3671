import{$n as e,Cn as t,Dn as n,Ln as r,Mn as i,Mr as a,Rn as o,_t as s,gn as c,gr as l,gt as u,qr as d,ut as f,y as p,zr as m}from"./shared.js";import{E as h,d as g,f as _,u as v}from"./work.js";function y({one:y,onClose:b}){let x=m(()=>e.now(),[])
,S=m(()=>y.lastShown,[])
,C=(i(y.facts.peek().service)?.park_for_s??0)*1e3
,w=a(_(x+C))
,T=y.draft(`park`)
,E=a(``)
,D=t.value?.agents.filter(({workbin:e})=>n.value&&e).map(({agent:e})=>`agent:${e}`)??[]
,O=[...new Set([...o.value.map(({workbin:e})=>e),...D])].map(e=>({value:e,label:r(e)}))
,k=E.value||O[0]?.value||``
,A=O.length>1&&!y.facts.value.inbox
;return c(f,{title:h(`park.long`),action:h(`park.go`),onSubmit:e=>{let[t,n]=[String(e.get(`workbin`)??``),T.value.trim()]
;y.park({after:S,due:new Date(w.value).toISOString(),on_due:e.get(`on_due`),...t?{workbin:t}:{},...n?{note:n}:{}}),b()
},onClose:b,children:[c(s,{label:h(`park.due`),type:`datetime-local`,required:!0,min:_(x+6e4),max:_(x+v),value:w.value,onInput:({currentTarget:e})=>w.value=e.value}),c(`div`,{class:`row presets`,children:g(x).map((e,t)=>c(u,{small:!0,onClick:()=>w.value=_(e),children:l(e,x)},t))}),A&&!n.value&&c(s,{label:h(`park.workbin`),name:`workbin`,choices:O}),A&&n.value&&c(d,{children:[c(`input`,{type:`hidden`,name:`workbin`,value:k}),c(p,{label:h(`park.workbin`),choices:O,chosen:r(k),onChange:e=>E.value=e})]}),c(s,{label:h(`park.onDue`),name:`on_due`,choices:[{value:`route`,label:h(`park.route`)},{value:`close`,label:h(`park.close`)}]}),c(s,{label:h(`park.note`),lines:2,value:T.value,onInput:({currentTarget:e})=>T.value=e.value})]})}
export{y as ParkDialog};