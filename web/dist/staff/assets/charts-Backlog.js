import{En as e,Z as c,ci as s,ct as r}from"./shared.js";import{D as i,T as o,a,n}from"./figures.js";import{t}from"./Chart.js";var l=[[`queued`,`team`],[`inbox`,`open`],[`snoozed`,`snoozed`],[`follow_up`,`follow_up`]]
,u=e=>({value:e,text:o(e,`count`)})
;function d({view:o,backlog:{ages:d,total:f}}){let p=o.column(`backlog`)
,m=d.map(({from_hours:e},c)=>{let[s,i]=[e,d[c+1]?.from_hours].map(e=>e&&r(e*3600))
,o=i?s?`${s} – ${i}`:`< ${i}`:`≥ ${s}`
;return{name:o,tick:o}})
,h=l.map(([e,s])=>({key:e,name:i(`backlog.${e}`),cells:[{...u(f[e]),href:f[e]?c({view:s}):void 0}]}))
;return e(s,{children:[e(t,{half:!0,title:i(`backlog.ages`),axis:i(`part.wait_histogram`),slots:m,kind:`count`,strides:[1,2],series:[{...p,mark:`bar`,color:`first`,cells:d.map(({waiting:e})=>u(e))}]}),e(a,{half:!0,title:i(`backlog.places`),note:i(`backlog.now`),children:e(n,{label:i(`backlog.places`),name:i(`backlog.place`),columns:[p],rows:h,bars:!0})})]})}
export{d as Backlog};