import{Dn as e,On as t,Sn as n,Sr as r,Un as i,kr as a,ln as o,lt as s,or as c,rt as l,ut as u}from"./shared.js";import{D as d,d as f,f as p,u as m}from"./work.js";function h({one:h,onClose:g}){let _=a(()=>i.now(),[])
,v=a(()=>h.lastShown,[])
,y=(n(h.facts.peek().service)?.park_for_s??0)*1e3
,b=r(p(_+y))
,x=h.draft(`park`)
,S=t.value.map(({workbin:t})=>({value:t,label:e(t)}))
;return o(l,{title:d(`park.long`),action:d(`park.go`),onSubmit:e=>{let[t,n]=[String(e.get(`workbin`)??``),x.value.trim()]
;h.park({after:v,due:new Date(b.value).toISOString(),on_due:e.get(`on_due`),...t?{workbin:t}:{},...n?{note:n}:{}}),g()
},onClose:g,children:[o(u,{label:d(`park.due`),type:`datetime-local`,required:!0,min:p(_+6e4),max:p(_+m),value:b.value,onInput:({currentTarget:e})=>b.value=e.value}),o(`div`,{class:`row presets`,children:f(_).map((e,t)=>o(s,{small:!0,onClick:()=>b.value=p(e),children:c(e,_)},t))}),S.length>1&&!h.facts.value.inbox&&o(u,{label:d(`park.workbin`),name:`workbin`,choices:S}),o(u,{label:d(`park.onDue`),name:`on_due`,choices:[{value:`route`,label:d(`park.route`)},{value:`close`,label:d(`park.close`)}]}),o(u,{label:d(`park.note`),lines:2,value:x.value,onInput:({currentTarget:e})=>x.value=e.value})]})}
export{h as ParkDialog};