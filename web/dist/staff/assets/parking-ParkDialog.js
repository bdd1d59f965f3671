import{An as e,Bn as t,Br as n,En as r,Pn as i,ft as a,p,qr as s,sr as c,ti as l,vt as u,wr as d,yn as f,yt as o,zn as m}from"./shared.js";import{Z as h,_,v,y}from"./work.js";function g({conversation:g,onClose:b}){let x=s(()=>c.now(),[])
,S=s(()=>g.lastShown,[])
,C=(i(g.facts.peek().service)?.park_for_s??0)*1e3
,w=n(y(x+C))
,T=g.draft(`park`)
,E=n(``)
,D=r.value?.agents.filter(({workbin:t})=>e.value&&t).map(({agent:e})=>`agent:${e}`)??[]
,O=[...new Set([...t.value.map(({workbin:e})=>e),...D])].map(e=>({value:e,label:m(e)}))
,k=E.value||O[0]?.value||``
,A=O.length>1&&!g.facts.value.inbox
;return f(a,{title:h(`park.long`),action:h(`park.go`),onSubmit:e=>{let[t,n]=[String(e.get(`workbin`)??``),T.value.trim()]
;g.park({after:S,due:new Date(w.value).toISOString(),on_due:e.get(`on_due`),...t?{workbin:t}:{},...n?{note:n}:{}}),b()
},onClose:b,children:[f(o,{label:h(`park.due`),type:`datetime-local`,required:!0,min:y(x+6e4),max:y(x+_),value:w.value,onInput:({currentTarget:e})=>w.value=e.value}),f(`div`,{class:`row presets`,children:v(x).map((e,t)=>f(u,{small:!0,onClick:()=>w.value=y(e),children:d(e,x)},t))}),A&&!e.value&&f(o,{label:h(`park.workbin`),name:`workbin`,choices:O}),A&&e.value&&f(l,{children:[f(`input`,{type:`hidden`,name:`workbin`,value:k}),f(p,{label:h(`park.workbin`),choices:O,chosen:m(k),onChange:e=>E.value=e})]}),f(o,{label:h(`park.onDue`),name:`on_due`,choices:[{value:`route`,label:h(`park.route`)},{value:`close`,label:h(`park.close`)}]}),f(o,{label:h(`park.note`),lines:2,value:T.value,onInput:({currentTarget:e})=>T.value=e.value})]})}
export{g as ParkDialog};