import{Ct as e,In as t,Jr as n,Kn as r,Tr as i,Vn as a,Vr as o,_t as s,cr as c,g as l,jn as u,ni as d,qn as f,wn as p,wt as m}from"./shared.js";import{f as h,k as g,m as _,p as v}from"./work.js";function y({one:y,onClose:b}){let x=n(()=>c.now(),[])
,S=n(()=>y.lastShown,[])
,C=(a(y.facts.peek().service)?.park_for_s??0)*1e3
,w=o(_(x+C))
,T=y.draft(`park`)
,E=o(``)
,D=u.value?.agents.filter(({workbin:e})=>t.value&&e).map(({agent:e})=>`agent:${e}`)??[]
,O=[...new Set([...f.value.map(({workbin:e})=>e),...D])].map(e=>({value:e,label:r(e)}))
,k=E.value||O[0]?.value||``
,A=O.length>1&&!y.facts.value.inbox
;return p(s,{title:g(`park.long`),action:g(`park.go`),onSubmit:e=>{let[t,n]=[String(e.get(`workbin`)??``),T.value.trim()]
;y.park({after:S,due:new Date(w.value).toISOString(),on_due:e.get(`on_due`),...t?{workbin:t}:{},...n?{note:n}:{}}),b()
},onClose:b,children:[p(m,{label:g(`park.due`),type:`datetime-local`,required:!0,min:_(x+6e4),max:_(x+h),value:w.value,onInput:({currentTarget:e})=>w.value=e.value}),p(`div`,{class:`row presets`,children:v(x).map((t,n)=>p(e,{small:!0,onClick:()=>w.value=_(t),children:i(t,x)},n))}),A&&!t.value&&p(m,{label:g(`park.workbin`),name:`workbin`,choices:O}),A&&t.value&&p(d,{children:[p(`input`,{type:`hidden`,name:`workbin`,value:k}),p(l,{label:g(`park.workbin`),choices:O,chosen:r(k),onChange:e=>E.value=e})]}),p(m,{label:g(`park.onDue`),name:`on_due`,choices:[{value:`route`,label:g(`park.route`)},{value:`close`,label:g(`park.close`)}]}),p(m,{label:g(`park.note`),lines:2,value:T.value,onInput:({currentTarget:e})=>T.value=e.value})]})}
export{y as ParkDialog};