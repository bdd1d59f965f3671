import{En as e,Et as t,Pn as n,Pr as r,Tt as i,Wn as a,Xn as o,Xr as s,Yn as c,_r as l,di as u,g as d,ri as f,yt as p,zn as m}from"./shared.js";import{D as h,O as g,k as _,q as v}from"./work.js";function y({one:y,onClose:b}){let x=f(()=>l.now(),[])
,S=f(()=>y.lastShown,[])
,C=(a(y.facts.peek().service)?.park_for_s??0)*1e3
,w=s(_(x+C))
,T=y.draft(`park`)
,E=s(``)
,D=n.value?.agents.filter(({workbin:e})=>m.value&&e).map(({agent:e})=>`agent:${e}`)??[]
,O=[...new Set([...o.value.map(({workbin:e})=>e),...D])].map(e=>({value:e,label:c(e)}))
,k=E.value||O[0]?.value||``
,A=O.length>1&&!y.facts.value.inbox
;return e(p,{title:v(`park.long`),action:v(`park.go`),onSubmit:e=>{let[t,n]=[String(e.get(`workbin`)??``),T.value.trim()]
;y.park({after:S,due:new Date(w.value).toISOString(),on_due:e.get(`on_due`),...t?{workbin:t}:{},...n?{note:n}:{}}),b()
},onClose:b,children:[e(t,{label:v(`park.due`),type:`datetime-local`,required:!0,min:_(x+6e4),max:_(x+h),value:w.value,onInput:({currentTarget:e})=>w.value=e.value}),e(`div`,{class:`row presets`,children:g(x).map((t,n)=>e(i,{small:!0,onClick:()=>w.value=_(t),children:r(t,x)},n))}),A&&!m.value&&e(t,{label:v(`park.workbin`),name:`workbin`,choices:O}),A&&m.value&&e(u,{children:[e(`input`,{type:`hidden`,name:`workbin`,value:k}),e(d,{label:v(`park.workbin`),choices:O,chosen:c(k),onChange:e=>E.value=e})]}),e(t,{label:v(`park.onDue`),name:`on_due`,choices:[{value:`route`,label:v(`park.route`)},{value:`close`,label:v(`park.close`)}]}),e(t,{label:v(`park.note`),lines:2,value:T.value,onInput:({currentTarget:e})=>T.value=e.value})]})}
export{y as ParkDialog};