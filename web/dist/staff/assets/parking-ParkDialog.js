import{En as e,Et as t,In as n,Kn as r,Nn as i,Tt as a,Vn as o,ci as s,ei as c,g,jr as u,mr as d,qn as f,qr as p,yt as m}from"./shared.js";import{K as h,_,g as l,v}from"./work.js";function y({one:y,onClose:b}){let x=c(()=>d.now(),[])
,S=c(()=>y.lastShown,[])
,C=(o(y.facts.peek().service)?.park_for_s??0)*1e3
,w=p(v(x+C))
,T=y.draft(`park`)
,E=p(``)
,D=i.value?.agents.filter(({workbin:e})=>n.value&&e).map(({agent:e})=>`agent:${e}`)??[]
,O=[...new Set([...f.value.map(({workbin:e})=>e),...D])].map(e=>({value:e,label:r(e)}))
,k=E.value||O[0]?.value||``
,A=O.length>1&&!y.facts.value.inbox
;return e(m,{title:h(`park.long`),action:h(`park.go`),onSubmit:e=>{let[t,n]=[String(e.get(`workbin`)??``),T.value.trim()]
;y.park({after:S,due:new Date(w.value).toISOString(),on_due:e.get(`on_due`),...t?{workbin:t}:{},...n?{note:n}:{}}),b()
},onClose:b,children:[e(t,{label:h(`park.due`),type:`datetime-local`,required:!0,min:v(x+6e4),max:v(x+l),value:w.value,onInput:({currentTarget:e})=>w.value=e.value}),e(`div`,{class:`row presets`,children:_(x).map((t,n)=>e(a,{small:!0,onClick:()=>w.value=v(t),children:u(t,x)},n))}),A&&!n.value&&e(t,{label:h(`park.workbin`),name:`workbin`,choices:O}),A&&n.value&&e(s,{children:[e(`input`,{type:`hidden`,name:`workbin`,value:k}),e(g,{label:h(`park.workbin`),choices:O,chosen:r(k),onChange:e=>E.value=e})]}),e(t,{label:h(`park.onDue`),name:`on_due`,choices:[{value:`route`,label:h(`park.route`)},{value:`close`,label:h(`park.close`)}]}),e(t,{label:h(`park.note`),lines:2,value:T.value,onInput:({currentTarget:e})=>T.value=e.value})]})}
export{y as ParkDialog};