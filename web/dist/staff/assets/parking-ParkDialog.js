import{Et as e,In as t,Jr as n,Kn as r,Mn as i,Tn as a,Tr as o,Tt as s,Vn as c,Vr as l,cr as u,ni as d,qn as f,y as p,yt as m}from"./shared.js";import{D as h,d as g,f as _,u as v}from"./work.js";function y({one:y,onClose:b}){let x=n(()=>u.now(),[])
,S=n(()=>y.lastShown,[])
,C=(c(y.facts.peek().service)?.park_for_s??0)*1e3
,w=l(_(x+C))
,T=y.draft(`park`)
,E=l(``)
,D=i.value?.agents.filter(({workbin:e})=>t.value&&e).map(({agent:e})=>`agent:${e}`)??[]
,O=[...new Set([...f.value.map(({workbin:e})=>e),...D])].map(e=>({value:e,label:r(e)}))
,k=E.value||O[0]?.value||``
,A=O.length>1&&!y.facts.value.inbox
;return a(m,{title:h(`park.long`),action:h(`park.go`),onSubmit:e=>{let[t,n]=[String(e.get(`workbin`)??``),T.value.trim()]
;y.park({after:S,due:new Date(w.value).toISOString(),on_due:e.get(`on_due`),...t?{workbin:t}:{},...n?{note:n}:{}}),b()
},onClose:b,children:[a(e,{label:h(`park.due`),type:`datetime-local`,required:!0,min:_(x+6e4),max:_(x+v),value:w.value,onInput:({currentTarget:e})=>w.value=e.value}),a(`div`,{class:`row presets`,children:g(x).map((e,t)=>a(s,{small:!0,onClick:()=>w.value=_(e),children:o(e,x)},t))}),A&&!t.value&&a(e,{label:h(`park.workbin`),name:`workbin`,choices:O}),A&&t.value&&a(d,{children:[a(`input`,{type:`hidden`,name:`workbin`,value:k}),a(p,{label:h(`park.workbin`),choices:O,chosen:r(k),onChange:e=>E.value=e})]}),a(e,{label:h(`park.onDue`),name:`on_due`,choices:[{value:`route`,label:h(`park.route`)},{value:`close`,label:h(`park.close`)}]}),a(e,{label:h(`park.note`),lines:2,value:T.value,onInput:({currentTarget:e})=>T.value=e.value})]})}
export{y as ParkDialog};