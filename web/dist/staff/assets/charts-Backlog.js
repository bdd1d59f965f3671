import{En as e,Z as t,ct as n,ui as r}from"./shared.js";import{C as i,T as a,i as o,n as s}from"./figures.js";import{t as c}from"./Chart.js";var l=[[`queued`,`team`],[`inbox`,`open`],[`snoozed`,`snoozed`],[`follow_up`,`follow_up`]]
,u=e=>({value:e,text:i(e,`count`)})
;function d({view:i,backlog:{ages:d,total:f}}){let p=i.column(`backlog`)
,m=d.map(({from_hours:e},t)=>{let[r,i]=[e,d[t+1]?.from_hours].map(e=>e&&n(e*3600))
,a=i?r?`${r} – ${i}`:`< ${i}`:`≥ ${r}`
;return{name:a,tick:a}})
,h=l.map(([e,n])=>({key:e,name:a(`backlog.${e}`),cells:[{...u(f[e]),href:f[e]?t({view:n}):void 0}]}))
;return e(r,{children:[e(c,{half:!0,title:a(`backlog.ages`),axis:a(`part.wait_histogram`),slots:m,kind:`count`,strides:[1,2],series:[{...p,mark:`bar`,color:`first`,cells:d.map(({waiting:e})=>u(e))}]}),e(o,{half:!0,title:a(`backlog.places`),note:a(`backlog.now`),children:e(s,{label:a(`backlog.places`),name:a(`backlog.place`),columns:[p],rows:h,bars:!0})})]})}
export{d as Backlog};