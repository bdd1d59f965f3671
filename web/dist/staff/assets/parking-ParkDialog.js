import{En as e,Et as t,In as n,Kn as r,Nn as i,Tt as a,Vn as o,ci as s,ei as c,g,jr as u,mr as d,qn as f,qr as p,yt as m}from"./shared.js";import{D,E,K as _,O}from"./work.js";function y({one:y,onClose:b}){let x=c(()=>d.now(),[])
,S=c(()=>y.lastShown,[])
,C=(o(y.facts.peek().service)?.park_for_s??0)*1e3
,w=p(O(x+C))
,T=y.draft(`park`)
,l=p(``)
,h=i.value?.agents.filter(({workbin:e})=>n.value&&e).map(({agent:e})=>`agent:${e}`)??[]
,v=[...new Set([...f.value.map(({workbin:e})=>e),...h])].map(e=>({value:e,label:r(e)}))
,k=l.value||v[0]?.value||``
,A=v.length>1&&!y.facts.value.inbox
;return e(m,{title:_(`park.long`),action:_(`park.go`),onSubmit:e=>{let[t,n]=[String(e.get(`workbin`)??``),T.value.trim()]
;y.park({after:S,due:new Date(w.value).toISOString(),on_due:e.get(`on_due`),...t?{workbin:t}:{},...n?{note:n}:{}}),b()
},onClose:b,children:[e(t,{label:_(`park.due`),type:`datetime-local`,required:!0,min:O(x+6e4),max:O(x+E),value:w.value,onInput:({currentTarget:e})=>w.value=e.value}),e(`div`,{class:`row presets`,children:D(x).map((t,n)=>e(a,{small:!0,onClick:()=>w.value=O(t),children:u(t,x)},n))}),A&&!n.value&&e(t,{label:_(`park.workbin`),name:`workbin`,choices:v}),A&&n.value&&e(s,{children:[e(`input`,{type:`hidden`,name:`workbin`,value:k}),e(g,{label:_(`park.workbin`),choices:v,chosen:r(k),onChange:e=>l.value=e})]}),e(t,{label:_(`park.onDue`),name:`on_due`,choices:[{value:`route`,label:_(`park.route`)},{value:`close`,label:_(`park.close`)}]}),e(t,{label:_(`park.note`),lines:2,value:T.value,onInput:({currentTarget:e})=>T.value=e.value})]})}
export{y as ParkDialog};