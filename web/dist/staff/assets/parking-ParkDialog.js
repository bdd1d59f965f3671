import{Bn as e,Br as t,En as n,Pn as r,ft as i,kn as a,p,qr as s,sr as c,ti as l,vt as u,wr as d,yn as f,yt as o,zn as m}from"./shared.js";import{Z as h,_,g,v}from"./work.js";function y({one:y,onClose:b}){let x=s(()=>c.now(),[])
,S=s(()=>y.lastShown,[])
,C=(r(y.facts.peek().service)?.park_for_s??0)*1e3
,w=t(v(x+C))
,T=y.draft(`park`)
,E=t(``)
,D=n.value?.agents.filter(({workbin:e})=>a.value&&e).map(({agent:e})=>`agent:${e}`)??[]
,O=[...new Set([...e.value.map(({workbin:e})=>e),...D])].map(e=>({value:e,label:m(e)}))
,k=E.value||O[0]?.value||``
,A=O.length>1&&!y.facts.value.inbox
;return f(i,{title:h(`park.long`),action:h(`park.go`),onSubmit:e=>{let[t,n]=[String(e.get(`workbin`)??``),T.value.trim()]
;y.park({after:S,due:new Date(w.value).toISOString(),on_due:e.get(`on_due`),...t?{workbin:t}:{},...n?{note:n}:{}}),b()
},onClose:b,children:[f(o,{label:h(`park.due`),type:`datetime-local`,required:!0,min:v(x+6e4),max:v(x+g),value:w.value,onInput:({currentTarget:e})=>w.value=e.value}),f(`div`,{class:`row presets`,children:_(x).map((e,t)=>f(u,{small:!0,onClick:()=>w.value=v(e),children:d(e,x)},t))}),A&&!a.value&&f(o,{label:h(`park.workbin`),name:`workbin`,choices:O}),A&&a.value&&f(l,{children:[f(`input`,{type:`hidden`,name:`workbin`,value:k}),f(p,{label:h(`park.workbin`),choices:O,chosen:m(k),onChange:e=>E.value=e})]}),f(o,{label:h(`park.onDue`),name:`on_due`,choices:[{value:`route`,label:h(`park.route`)},{value:`close`,label:h(`park.close`)}]}),f(o,{label:h(`park.note`),lines:2,value:T.value,onInput:({currentTarget:e})=>T.value=e.value})]})}
export{y as ParkDialog};