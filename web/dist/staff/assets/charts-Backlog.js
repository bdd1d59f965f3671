import{En as e,Z as t,ci as n,ct as r}from"./shared.js";import{D as i,T as a,a as o,n as s}from"./figures.js";import{t as c}from"./Chart.js";var l=[[`queued`,`team`],[`inbox`,`open`],[`snoozed`,`snoozed`],[`follow_up`,`follow_up`]]
,u=e=>({value:e,text:a(e,`count`)})
;function d({view:a,backlog:{ages:d,total:f}}){let p=a.column(`backlog`)
,m=d.map(({from_hours:e},t)=>{let[n,i]=[e,d[t+1]?.from_hours].map(e=>e&&r(e*3600))
,a=i?n?`${n} – ${i}`:`< ${i}`:`≥ ${n}`
;return{name:a,tick:a}})
,h=l.map(([e,n])=>({key:e,name:i(`backlog.${e}`),cells:[{...u(f[e]),href:f[e]?t({view:n}):void 0}]}))
;return e(n,{children:[e(c,{half:!0,title:i(`backlog.ages`),axis:i(`part.wait_histogram`),slots:m,kind:`count`,strides:[1,2],series:[{...p,mark:`bar`,color:`first`,cells:d.map(({waiting:e})=>u(e))}]}),e(o,{half:!0,title:i(`backlog.places`),note:i(`backlog.now`),children:e(s,{label:i(`backlog.places`),name:i(`backlog.place`),columns:[p],rows:h,bars:!0})})]})}
export{d as Backlog};